storage:
  size: 10Gi
memory: 2Gi
