worker:
  level: high
  size: 4
  token: something
