apiVersion: v2
name: pull-secret
description: An image pull Secret of the wrong type
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: pull-secret
