storage:
  size: 10Gi
memory: 1Gi
anonymousAccess: false
image:
  repository: docker.io/gitea/gitea
  tag: "28.5.0-rootless"
