apiVersion: v2
name: ignored-suggestions
description: An invalid route suggestion, and a service keyword on a plain input
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: ignored-suggestions
  zaentrum.io/role: staff
  zaentrum.io/public-paths: /api/*
