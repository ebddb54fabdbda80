apiVersion: v2
name: invalid-ignores
description: Invalid and unused entries in .zaelint.yaml
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: invalid-ignores
