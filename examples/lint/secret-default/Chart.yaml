apiVersion: v2
name: secret-default
description: Secrets with default values
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: secret-default
