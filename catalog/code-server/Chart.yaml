apiVersion: v2
name: code-server
description: VS Code in the browser
version: 1.1.1
appVersion: "4.146.0"
home: https://github.com/coder/code-server
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: code-server
  zaentrum.io/title: code-server
  zaentrum.io/icon: code
  zaentrum.io/category: Development
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/roles: zaentrum-admin # its users can run any command in the pod
  zaentrum.io/pass-through: never # it has no sign-in of its own
