pass:
- case: none
  pod: {nodeName: "", nodeSelector: {example.org/gpu: "yes", kubernetes.io/arch: amd64, node-role.kubernetes.io/node: "", example.org/node: fast}}
fail:
- case: a node
  pod: {nodeName: node-1}
  want: ["nodeName not allowed (@.nodeName)"]
