storage:
  size: 10Gi
memory: 256Mi
