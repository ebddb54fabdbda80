pass:
- case: other nodes
  pod:
    nodeSelector: {disk: ssd, kubernetes.io/role: worker, node-role.kubernetes.io/worker: ""}
    tolerations: [{key: dedicated, operator: Exists}, {key: gpu, value: "true"}]
- case: excluding control-plane nodes
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
            - {key: node-role.kubernetes.io/master, operator: NotIn, values: [""]}
            - {key: kubernetes.io/role, operator: NotIn, values: [master]}
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}}
fail:
- case: a nodeSelector
  pod: {nodeSelector: {node-role.kubernetes.io/control-plane: "", node-role.kubernetes.io/master: "true", node-role.kubernetes.io/etcd: "", kubernetes.io/role: master}}
  want:
  - "placement on control-plane nodes not allowed (@.nodeSelector[kubernetes.io/role])"
  - "placement on control-plane nodes not allowed (@.nodeSelector[node-role.kubernetes.io/control-plane])"
  - "placement on control-plane nodes not allowed (@.nodeSelector[node-role.kubernetes.io/etcd])"
  - "placement on control-plane nodes not allowed (@.nodeSelector[node-role.kubernetes.io/master])"
- case: as installers mark them
  pod: {nodeSelector: {kops.k8s.io/kops-controller-pki: "", minikube.k8s.io/primary: "true", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
  want:
  - "placement on control-plane nodes not allowed (@.nodeSelector[kops.k8s.io/kops-controller-pki])"
  - "placement on control-plane nodes not allowed (@.nodeSelector[minikube.k8s.io/primary])"
  - "placement on control-plane nodes not allowed (@.nodeSelector[node.kubernetes.io/exclude-from-external-load-balancers])"
- case: excluding workers
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: node-role.kubernetes.io/worker, operator: DoesNotExist}
            - {key: kubernetes.io/role, operator: NotIn, values: [worker]}
  want:
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0])"
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[1])"
- case: required affinity
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions: [{key: disk, operator: Exists}]
          - matchExpressions:
            - {key: node-role.kubernetes.io/control-plane, operator: Exists}
            - {key: node-role.kubernetes.io/controlplane, operator: In, values: ["true"]}
            - {key: node-role.kubernetes.io/master, operator: Gt, values: ["0"]}
            - {key: kubernetes.io/role, operator: In, values: [worker, control-plane]}
          - matchFields: [{key: node-role.kubernetes.io/master}]
  want:
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions[0])"
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions[1])"
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions[2])"
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions[3])"
  - "placement on control-plane nodes not allowed (@.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[2].matchFields[0])"
- case: preferred affinity
  pod:
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}}
  want: ["placement on control-plane nodes not allowed (@.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference.matchExpressions[0])"]
- case: tolerations
  pod:
    tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: node-role.kubernetes.io/master, operator: Equal, value: x}
    - {key: node-role.kubernetes.io/control-plane, operator: Lt, value: "1"}
    - {key: node-role.kubernetes.io/etcd}
    - {key: CriticalAddonsOnly, operator: Exists}
    - {key: node-role.kubernetes.io/api-server, operator: Exists}
  want:
  - "toleration for control-plane nodes not allowed (@.tolerations[0])"
  - "toleration for control-plane nodes not allowed (@.tolerations[1])"
  - "toleration for control-plane nodes not allowed (@.tolerations[2])"
  - "toleration for control-plane nodes not allowed (@.tolerations[3])"
  - "toleration for control-plane nodes not allowed (@.tolerations[4])"
  - "toleration for control-plane nodes not allowed (@.tolerations[5])"
- case: by the role, as k0s writes it
  pod:
    nodeSelector: {node.k0sproject.io/role: control-plane}
    tolerations: [{key: node.k0sproject.io/role, operator: Equal, value: control-plane}, {key: kubernetes.io/role, operator: Exists}, {key: kubernetes.io/role, value: worker}]
  want:
  - "placement on control-plane nodes not allowed (@.nodeSelector[node.k0sproject.io/role])"
  - "toleration for control-plane nodes not allowed (@.tolerations[0])"
  - "toleration for control-plane nodes not allowed (@.tolerations[1])"
