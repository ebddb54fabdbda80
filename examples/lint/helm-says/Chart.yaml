apiVersion: v2
name: helm-says
description: Problems that helm lint reports
type: application
version: 1.0.0
appVersion: "1.0.0"
icon: not a url
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: helm-says
