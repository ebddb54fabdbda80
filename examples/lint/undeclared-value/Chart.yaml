apiVersion: v2
name: undeclared-value
description: A typo in a value path
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: undeclared-value
