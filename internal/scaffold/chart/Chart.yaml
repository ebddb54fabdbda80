apiVersion: v2
name: "@NAME@"
description: What the addon does, in one sentence
type: application
# The chart version. Increase it with every change.
version: 0.1.0
# The application version, used as the image tag.
appVersion: "0.1.0"
annotations:
  zaentrum.io/addon: "true"
  # The Service that serves /.well-known/zaentrum-capability.json on port 80. That manifest must name the service @NAME@.
  zaentrum.io/primary: "@NAME@"
  zaentrum.io/title: "@NAME@"
  zaentrum.io/description: What the addon does, in one sentence
  zaentrum.io/icon: puzzle
