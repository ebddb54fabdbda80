apiVersion: v2
name: notes
version: 0.1.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: notes
