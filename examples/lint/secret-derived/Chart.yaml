apiVersion: v2
name: secret-derived
description: Part of a secret outside Secret data
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: secret-derived
