apiVersion: v2
name: aliases
description: renders YAML with exponential alias expansion
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: aliases
