apiVersion: v2
name: fail-location
description: forges an error location that contains a secret
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: fail-location
