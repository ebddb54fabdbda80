storage:
  size: 10Gi
memory: 1Gi
