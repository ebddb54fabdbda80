apiVersion: v2
name: example
description: An example addon with a worker
type: application
version: 1.2.0
appVersion: "4.1.0"
annotations:
  zaentrum.io/addon: "true"            # required: charts without it are refused
  zaentrum.io/primary: example         # required: the Service that serves the manifest
  zaentrum.io/title: example           # optional display metadata
  zaentrum.io/description: An example addon with a worker
  zaentrum.io/icon: puzzle
