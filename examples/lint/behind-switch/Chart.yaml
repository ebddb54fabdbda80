apiVersion: v2
name: behind-switch
description: Secret leaks that an input enables
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: behind-switch
