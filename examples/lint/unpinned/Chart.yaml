apiVersion: v2
name: unpinned
description: An image with the latest tag
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unpinned
