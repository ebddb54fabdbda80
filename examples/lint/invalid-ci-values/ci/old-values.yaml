worker:
  level: middle
  size: 9
