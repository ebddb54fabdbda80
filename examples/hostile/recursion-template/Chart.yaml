apiVersion: v2
name: recursion-template
description: has a template that calls itself
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: recursion-template
