storage:
  size: 10Gi
