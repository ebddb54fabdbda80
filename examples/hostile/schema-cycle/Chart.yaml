apiVersion: v2
name: schema-cycle
description: has a schema with cyclic references
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: schema-cycle
