apiVersion: v2
name: under_scored
description: An invalid addon name and kubeVersion
type: application
version: 1.0.0
appVersion: "1.0.0"
kubeVersion: 1.29 or newer
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: under-scored
