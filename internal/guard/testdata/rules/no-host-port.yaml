pass:
- case: none
  container: {ports: [{containerPort: 80}, {containerPort: 81, hostPort: 0}, {containerPort: 82, hostPort: null}]}
fail:
- case: a port
  container: {ports: [{containerPort: 80}, {containerPort: 81, hostPort: 81}]}
  want: ["hostPort not allowed (@.ports[1].hostPort)"]
- case: in quotes
  container: {ports: [{containerPort: 81, hostPort: "81"}]}
  want: ["hostPort not allowed (@.ports[0].hostPort)"]
  also: {wrong-type: ["wrong type, must be a 32-bit integer (@.ports[0].hostPort)"]}
- case: an address of the node
  container: {ports: [{containerPort: 80, hostIP: 127.0.0.1}, {containerPort: 81, hostIP: ""}]}
  want: ["hostIP not allowed (@.ports[0].hostIP)"]
