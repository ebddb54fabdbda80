apiVersion: v2
name: repeated-finding
description: One bug that many value sets trigger
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: repeated-finding
