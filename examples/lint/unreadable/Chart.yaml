apiVersion: v2
name: unreadable
description: An invalid chart version
type: application
version: one
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unreadable
