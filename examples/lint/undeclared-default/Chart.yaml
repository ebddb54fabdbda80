apiVersion: v2
name: undeclared-default
description: A default that the schema does not declare
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: undeclared-default
