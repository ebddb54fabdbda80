apiVersion: v2
name: upgrade
description: The previous version
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: upgrade
