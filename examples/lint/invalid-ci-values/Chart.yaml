apiVersion: v2
name: invalid-ci-values
description: Files in ci/ that the schema rejects
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: invalid-ci-values
