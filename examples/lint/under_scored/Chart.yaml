apiVersion: v2
name: under_scored
description: An invalid addon name
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: under-scored
