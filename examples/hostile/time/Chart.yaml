apiVersion: v2
name: time
description: runs nested loops that take years
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: time
