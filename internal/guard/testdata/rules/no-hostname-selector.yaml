pass:
- case: none
  pod: {nodeName: "", nodeSelector: {example.org/gpu: "yes", kubernetes.io/arch: amd64, node-role.kubernetes.io/node: "", example.org/node: fast}}
- case: NotIn and Exists
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: kubernetes.io/hostname, operator: NotIn, values: [node-1]}
            - {key: kubernetes.io/hostname, operator: Exists}
            matchFields: [{key: metadata.name, operator: NotIn, values: [node-1]}]
- case: one pod on each node
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: app}}}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]
fail:
- case: by its label
  pod: {nodeSelector: {kubernetes.io/hostname: node-1, topology.topolvm.io/node: node-1, alpha.eksctl.io/instance-id: i-1, node.kubernetes.io/instance-id: i-1, topology.hostpath.csi/node: node-1}}
  want:
  - "selecting a node by name not allowed (@.nodeSelector[alpha.eksctl.io/instance-id])"
  - "selecting a node by name not allowed (@.nodeSelector[kubernetes.io/hostname])"
  - "selecting a node by name not allowed (@.nodeSelector[node.kubernetes.io/instance-id])"
  - "selecting a node by name not allowed (@.nodeSelector[topology.hostpath.csi/node])"
  - "selecting a node by name not allowed (@.nodeSelector[topology.topolvm.io/node])"
- case: by affinity
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields: [{key: metadata.name, operator: In, values: [node-1]}]
          - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1, node-2]}]
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, preference: {matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}}
        - {weight: 1, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: Gt, values: ["1"]}]}}
  want:
  - "selecting a node by name not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0])"
  - "selecting a node by name not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions[0])"
  - "selecting a node by name not allowed (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference.matchFields[0])"
  - "selecting a node by name not allowed (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[1].preference.matchExpressions[0])"
