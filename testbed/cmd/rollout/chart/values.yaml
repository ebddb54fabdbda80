version: v0
sigterm: exit
replicas: 1
