apiVersion: v2
name: memory-slowly
description: repeatedly doubles a string
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: memory-slowly
