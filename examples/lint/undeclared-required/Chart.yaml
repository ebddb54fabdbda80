apiVersion: v2
name: undeclared-required
description: A template requires a value that the schema leaves optional
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: undeclared-required
