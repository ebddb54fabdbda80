pass:
- case: another user, and the root group
  pod: {securityContext: {runAsUser: 1000, runAsGroup: 0, fsGroup: 0, supplementalGroups: [0]}}
- case: in a container
  container: {securityContext: {runAsUser: 65534, runAsGroup: 0}}
fail:
- case: in a container
  container: {securityContext: {runAsUser: 0}}
  want: ["runAsUser 0 not allowed (@.securityContext.runAsUser)"]
- case: in the pod
  pod: {securityContext: {runAsUser: 0}}
  want: ["runAsUser 0 not allowed (@.securityContext.runAsUser)"]
- case: with a fraction
  container: {securityContext: {runAsUser: 0.0}}
  want: ["runAsUser 0 not allowed (@.securityContext.runAsUser)"]
  also: {wrong-type: ["wrong type, must be an integer (@.securityContext.runAsUser)"]}
