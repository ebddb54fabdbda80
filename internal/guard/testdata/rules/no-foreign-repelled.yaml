pass:
- case: no matching foreign pods
  pod:
    affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: app}}}]}}
  neighbours:
    workloads: [{kind: Deployment, name: portal, labels: {app: portal}}]
fail:
- case: by a label that others turn out to have
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {tier: web}}
      template:
        metadata: {labels: {tier: web}}
        spec:
          containers: [{name: c, image: x}]
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {tier: web}}}]}}
  neighbours:
    workloads: [{kind: StatefulSet, name: db, labels: {tier: web, app: db}}, {kind: StatefulSet, name: db, labels: {tier: web}}, {kind: Pod, name: x, labels: {}}]
  want: ["Deployment/web: blocks scheduling of the pods of StatefulSet/db (spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector)"]
