pass:
- case: other groups
  pod: {securityContext: {runAsGroup: 1, fsGroup: 65532, supplementalGroups: [2, 3]}}
fail:
- case: of the pod
  pod: {securityContext: {runAsGroup: 0, fsGroup: 0, supplementalGroups: [2, 0]}}
  want:
  - "runs with the root group (0) (@.securityContext.runAsGroup)"
  - "runs with the root group (0) (@.securityContext.fsGroup)"
  - "runs with the root group (0) (@.securityContext.supplementalGroups[1])"
- case: of a container
  container: {securityContext: {runAsGroup: 0}, image: "x@sha256:0000000000000000000000000000000000000000000000000000000000000000", resources: {limits: {cpu: 1}}}
  want: ["runs with the root group (0) (@.securityContext.runAsGroup)"]
