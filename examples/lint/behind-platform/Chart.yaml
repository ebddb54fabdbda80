apiVersion: v2
name: behind-platform
description: A violation with non-default platform settings
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: behind-platform
