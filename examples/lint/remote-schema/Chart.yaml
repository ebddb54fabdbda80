apiVersion: v2
name: remote-schema
description: A schema with a remote reference
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: remote-schema
