apiVersion: v2
name: clock
description: Calls to now and lookup
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: clock
