apiVersion: v2
name: random
description: renders different output each time
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: random
