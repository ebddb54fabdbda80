apiVersion: v2
name: unkept-random
description: Random values that cannot be kept
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: unkept-random
