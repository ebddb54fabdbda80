apiVersion: v2
name: "@NAME@"
description: What the addon does, in one sentence
type: application
# Of the chart: raise it with every change.
version: 0.1.0
# Of the program: the tag of its image.
appVersion: "0.1.0"
annotations:
  zaentrum.io/addon: "true"
  # The Service, on port 80, that serves /.well-known/zaentrum-capability.json. Its manifest must name the service @NAME@.
  zaentrum.io/primary: "@NAME@"
  zaentrum.io/title: "@NAME@"
  zaentrum.io/description: What the addon does, in one sentence
  zaentrum.io/icon: puzzle
