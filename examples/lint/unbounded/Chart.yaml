apiVersion: v2
name: unbounded
description: Numeric inputs without limits
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unbounded
