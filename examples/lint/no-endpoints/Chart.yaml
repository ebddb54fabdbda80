apiVersion: v2
name: no-endpoints
description: Services that select no pods
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: no-endpoints
