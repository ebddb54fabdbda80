apiVersion: v2
name: notes
description: A small addon with one secret input
version: 0.1.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: notes
