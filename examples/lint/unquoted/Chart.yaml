apiVersion: v2
name: unquoted
description: A secret rendered without quotes
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unquoted
