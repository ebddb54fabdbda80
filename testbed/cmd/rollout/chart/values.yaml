version: v0
sigterm: exit
startup: 0s
replicas: 0 # 0 omits the field, so that zae does not revert kubectl scale
strategy: RollingUpdate # Recreate also adds a PVC
probe: true
migration: "" # how long a pre-upgrade Job takes, or empty for none
migrationFails: false
schema: false # adds a PVC in which that Job creates a file that its version needs
publishNotReadyAddresses: false
