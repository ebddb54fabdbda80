storage:
  size: 10Gi
memory: 2Gi
image:
  repository: docker.io/codercom/code-server
  tag: "4.146.0"
