apiVersion: v2
name: duplicate-env
description: A repeated env entry
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: duplicate-env
