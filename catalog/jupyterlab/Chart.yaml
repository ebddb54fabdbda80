apiVersion: v2
name: jupyterlab
description: Python notebooks
version: 1.1.1
appVersion: "4.6.4"
home: https://jupyter.org
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: jupyterlab
  zaentrum.io/title: JupyterLab
  zaentrum.io/icon: notebook
  zaentrum.io/category: Development
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/roles: zaentrum-admin # its users can run any command in the pod
  zaentrum.io/pass-through: never # it has no sign-in of its own
