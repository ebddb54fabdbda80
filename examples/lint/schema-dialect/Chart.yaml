apiVersion: v2
name: schema-dialect
description: A closed schema that is not draft-07
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: schema-dialect
