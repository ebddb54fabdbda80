apiVersion: v2
name: behind-alternative
description: A violation in one schema alternative
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: behind-alternative
