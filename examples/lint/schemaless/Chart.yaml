apiVersion: v2
name: schemaless
description: Values without a schema
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: schemaless
