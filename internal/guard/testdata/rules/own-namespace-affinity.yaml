pass:
- case: to pods of the namespace
  pod:
    affinity:
      podAffinity:
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, namespaces: [zaentrum], labelSelector: {matchLabels: {app: app}}}}]
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, namespaces: [], namespaceSelector: null, labelSelector: {matchLabels: {app: app}}}]
fail:
- case: to pods of others
  pod:
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, namespaces: [kube-system], labelSelector: {matchLabels: {tier: control-plane}}}]
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, namespaces: [zaentrum, other]}}]
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaceSelector: {}, labelSelector: {matchLabels: {app: app}}}]
  want:
  - "must be the addon's namespace (@.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].namespaces[0])"
  - "must be the addon's namespace (@.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.namespaces[1])"
  - "namespaceSelector not allowed (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].namespaceSelector)"
