storage:
  size: 10Gi
memory: 256Mi
image:
  repository: docker.io/library/httpd
  tag: "2.4.72"
