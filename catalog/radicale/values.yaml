storage:
  size: 10Gi
memory: 256Mi
image:
  repository: ghcr.io/kozea/radicale
  tag: "3.7.8"
