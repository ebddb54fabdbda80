cache:
  enabled: "false"
  size: 1
index:
  enabled: false
