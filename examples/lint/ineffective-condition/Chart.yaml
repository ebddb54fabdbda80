apiVersion: v2
name: ineffective-condition
description: Dependency conditions that have no effect
type: application
version: 1.0.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: ineffective-condition
dependencies:
  - name: store
    alias: cache
    version: 1.0.0
    condition: cache.enabled
  - name: store
    alias: index
    version: 1.0.0
    condition: index.enabled
  - name: store
    version: 1.0.0
    condition: store.on
