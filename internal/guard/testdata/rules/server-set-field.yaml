pass:
- case: unset
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a, creationTimestamp: null}, status: {}}
fail:
- case: an exported object
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: a, creationTimestamp: "2026-01-02T03:04:05Z", generation: 1, selfLink: x}, status: {loadBalancer: {}}}
  want:
  - "Service/a: is set by the cluster, not by a chart (metadata.generation)"
  - "Service/a: is set by the cluster, not by a chart (metadata.creationTimestamp)"
  - "Service/a: is set by the cluster, not by a chart (metadata.selfLink)"
  - "Service/a: is set by the cluster, not by a chart (status)"
- case: names of pods
  template: {labels: {app: app}, name: x, generateName: x-}
  want: ["is set by the cluster, not by a chart (@.name)", "is set by the cluster, not by a chart (@.generateName)"]
