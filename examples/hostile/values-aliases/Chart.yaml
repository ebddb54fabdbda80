apiVersion: v2
name: values-aliases
description: has default values with exponential alias expansion
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: values-aliases
