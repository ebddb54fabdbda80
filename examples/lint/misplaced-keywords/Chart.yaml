apiVersion: v2
name: misplaced-keywords
description: writeOnly and a generator where they have no effect
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: misplaced-keywords
