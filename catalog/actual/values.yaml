storage:
  size: 10Gi
memory: 512Mi
image:
  repository: docker.io/actualbudget/actual-server
  tag: "26.9.0"
