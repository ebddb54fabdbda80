pass:
- case: by labels of the addon's own pods, narrowed or not
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: app}}}
        - {topologyKey: zone, labelSelector: {matchLabels: {app: app, app.kubernetes.io/part-of: x}}, matchLabelKeys: [pod-template-hash], mismatchLabelKeys: [tier]}
        - {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: In, values: [app]}, {key: tier, operator: NotIn, values: [x]}]}}
        - {topologyKey: zone, labelSelector: {matchLabels: {zaentrum.io/addon: app}}}
        - {topologyKey: zone}
- case: by the name of a Deployment
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: zone, labelSelector: {matchLabels: {zaentrum.io/component: web}}}
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x}]}}}
- case: preferred anti-affinity
  pod:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {}}}]
fail:
- case: from everything, or from what no label names
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/os, labelSelector: {}}
        - {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: NotIn, values: [app]}]}}
        - {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: Exists}, {key: x, operator: DoesNotExist}]}}
        - {topologyKey: zone, labelSelector: {}, matchLabelKeys: [app]}
  want:
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[1].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[2].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[3].labelSelector)"
- case: from the pods of others, or from both
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: zone, labelSelector: {matchLabels: {app: portal}}}
        - {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: In, values: [app, portal]}]}}
        - {topologyKey: zone, labelSelector: {matchLabels: {zaentrum.io/addon: other}}}
        - {topologyKey: zone, labelSelector: {matchLabels: {zaentrum.io/component: portal}}}
  want:
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[1].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[2].labelSelector)"
  - "must require a label that only the addon's own pods have (@.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[3].labelSelector)"
- case: by a shared label
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web, app.kubernetes.io/part-of: zaentrum}}
        spec:
          containers: [{name: c, image: x}]
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app.kubernetes.io/part-of: zaentrum}}}]}}
  want: ["Deployment/web: must require a label that only the addon's own pods have (spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector)"]
