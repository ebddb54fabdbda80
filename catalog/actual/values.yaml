storage:
  size: 10Gi
memory: 512Mi
