pass:
- case: requests or limits
  container: {image: "x@sha256:0000000000000000000000000000000000000000000000000000000000000000", resources: {requests: {cpu: 1m}}}
- case: limits
  container: {image: "x@sha256:0000000000000000000000000000000000000000000000000000000000000000", resources: {limits: {memory: 1Mi}}}
- case: of the pod
  pod: {resources: {requests: {cpu: 1m}}, containers: [{name: a, image: "x@sha256:0000000000000000000000000000000000000000000000000000000000000000"}]}
fail:
- case: none
  container: {image: "x@sha256:0000000000000000000000000000000000000000000000000000000000000000", resources: {}}
  want: ["no resource requests (@.resources)"]
