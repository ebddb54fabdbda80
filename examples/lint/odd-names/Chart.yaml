apiVersion: v2
name: odd-names
description: Invalid and ambiguous input names
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: odd-names
