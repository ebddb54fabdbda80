# The specification describes this file and templates/primary.yaml. It has the text of the others.
worker:
  replicas: 1
  logLevel: info
