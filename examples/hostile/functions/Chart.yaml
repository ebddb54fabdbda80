apiVersion: v2
name: functions
description: calls functions that read the cluster, DNS and files
type: application
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: functions
