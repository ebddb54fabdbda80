apiVersion: v2
name: go-formatting
description: Values rendered in Go syntax
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: go-formatting
