apiVersion: v2
name: "[[ .Name ]]"
description: "[[ .Name ]]"
version: 0.1.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: "[[ .Name ]]"
  zaentrum.io/title: "[[ .Name ]]"
  zaentrum.io/icon: puzzle
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated # on its own host, behind zae's sign-in
  zaentrum.io/any-user: "true" # OpenShift may assign another user
  [[- if .Callback ]]
  zaentrum.io/oidc-callbacks: "[[ .Callback ]]"
  [[- end ]]
