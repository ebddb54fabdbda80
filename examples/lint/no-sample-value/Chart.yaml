apiVersion: v2
name: no-sample-value
description: An input for which no sample can be generated
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: no-sample-value
