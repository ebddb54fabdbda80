apiVersion: v2
name: behind-type
description: Failures for some types of an input
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: behind-type
