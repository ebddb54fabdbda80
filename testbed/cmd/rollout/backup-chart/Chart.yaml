apiVersion: v2
name: store
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: store
