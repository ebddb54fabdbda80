apiVersion: v2
name: recursion-tpl
description: calls tpl recursively
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: recursion-tpl
