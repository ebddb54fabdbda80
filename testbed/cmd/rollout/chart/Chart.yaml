apiVersion: v2
name: NAME
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: NAME
