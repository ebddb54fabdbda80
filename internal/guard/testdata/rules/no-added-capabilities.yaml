pass:
- case: dropped ones
  container: {securityContext: {capabilities: {drop: [ALL], add: []}}}
fail:
- case: any
  container: {securityContext: {capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}}
  want: ["added capabilities not allowed (@.securityContext.capabilities.add)"]
- case: one that is not a list
  container: {securityContext: {capabilities: {add: SYS_ADMIN}}}
  want: ["added capabilities not allowed (@.securityContext.capabilities.add)"]
  also: {wrong-type: ["wrong type, must be a list (@.securityContext.capabilities.add)"]}
