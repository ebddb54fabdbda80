apiVersion: v2
name: node-red
description: Automation with flows that you draw
version: 1.1.2
appVersion: "5.0.12"
home: https://nodered.org
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: node-red
  zaentrum.io/title: Node-RED
  zaentrum.io/icon: flow
  zaentrum.io/category: Automation
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/roles: zaentrum-admin # its users can run any command in the pod
  zaentrum.io/pass-through: never # it has no sign-in of its own
  artifacthub.io/changes: |
    - {kind: security, description: "Node-RED 5.0.12 fixes origin checks, prototype pollution, and a denial of service through compressed requests"}
