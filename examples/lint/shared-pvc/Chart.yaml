apiVersion: v2
name: shared-pvc
description: Exclusive PVCs mounted by several pods
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: shared-pvc
