apiVersion: v2
name: hard-coded
description: Hard-coded platform settings
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: hard-coded
