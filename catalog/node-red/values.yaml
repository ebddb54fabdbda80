storage:
  size: 10Gi
memory: 512Mi
image:
  repository: docker.io/nodered/node-red
  tag: "5.0.12"
