pass:
- case: none
  pod: {nodeName: "", nodeSelector: {example.org/gpu: "yes", kubernetes.io/arch: amd64, node-role.kubernetes.io/node: "", example.org/node: fast}}
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]
fail:
- case: a node
  pod: {nodeName: node-1}
