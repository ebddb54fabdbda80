apiVersion: v2
name: helm-hooks
description: Helm hooks, a resource policy and a run-once Job
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: helm-hooks
