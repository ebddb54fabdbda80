standIn:
  kind: Deployment
  port: 3080
mongodb:
  enabled: true
