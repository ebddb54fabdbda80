apiVersion: v2
name: secret-leak
description: A secret outside Secret data, plain and encoded
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: secret-leak
