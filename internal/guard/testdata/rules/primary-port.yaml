pass:
- case: port 80 among others
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{name: m, port: 9090}, {name: h, port: 80, targetPort: 8080}]}}
- case: with its protocol
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 80, protocol: TCP}]}}
- case: another Service needs none
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 9090}]}}
fail:
- case: other ports
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 8080, targetPort: 80}]}}
  want: ["Service/app: the primary Service has no port 80 (spec.ports)"]
- case: no ports
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}}
  want: ["Service/app: the primary Service has no port 80 (spec.ports)"]
- case: port 80 over UDP
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 80, protocol: UDP}]}}
  want: ["Service/app: the primary Service has no port 80 (spec.ports)"]
- case: port 80 in quotes
  bare: true
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: "80"}]}}
  want: ["Service/app: the primary Service has no port 80 (spec.ports)"]
  also: {wrong-type: ["Service/app: wrong type, must be a 32-bit integer (spec.ports[0].port)"]}
