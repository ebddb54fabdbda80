apiVersion: v2
name: memory
description: allocates two gigabytes at once
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: memory
