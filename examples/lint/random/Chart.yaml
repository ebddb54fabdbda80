apiVersion: v2
name: random
description: A password that changes on every render
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: random
