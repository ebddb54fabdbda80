apiVersion: v2
name: missing-variable
description: References to undefined environment variables
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: missing-variable
