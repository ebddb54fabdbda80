apiVersion: v2
name: unconstrained-string
description: Templates parse strings that the schema does not constrain
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unconstrained-string
