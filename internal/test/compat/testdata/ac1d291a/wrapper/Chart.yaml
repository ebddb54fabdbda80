apiVersion: v2
name: "notes"
description: ""
type: application
version: 0.1.0
appVersion: "1"
dependencies:
  - name: "notes"
    version: "1.0.0"
    repository: ""
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/image-inputs: notes.image
  zaentrum.io/primary: "notes-primary"
  zaentrum.io/title: "notes"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
