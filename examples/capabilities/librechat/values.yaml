standIn:
  kind: Deployment
  port: 3080
