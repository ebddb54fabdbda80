apiVersion: v2
name: default-mismatch
description: The schema and values.yaml have different defaults
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: default-mismatch
