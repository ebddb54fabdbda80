apiVersion: v2
name: port-mismatch
description: Services that target undeclared ports
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: port-mismatch
