version: v0
sigterm: exit
startup: 0s
replicas: 0 # 0 omits the field, so that zae does not revert kubectl scale
strategy: RollingUpdate # Recreate also adds a PVC
probe: true
publishNotReadyAddresses: false
