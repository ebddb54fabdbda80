pass:
- case: null is unset
  pod: {volumes: [{name: a, hostPath: null}]}
fail:
- case: a directory
  pod: {volumes: [{name: a, emptyDir: {}}, {name: b, hostPath: {path: /}}]}
  want: ["hostPath volume not allowed (@.volumes[1])"]
- case: an empty one
  pod: {volumes: [{name: a, hostPath: {}}]}
  want: ["hostPath volume not allowed (@.volumes[0])"]
