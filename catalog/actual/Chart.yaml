apiVersion: v2
name: actual
description: Budgets for your household
version: 1.1.1
appVersion: "26.9.0"
home: https://actualbudget.org
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: actual
  zaentrum.io/title: Actual
  zaentrum.io/icon: wallet
  zaentrum.io/category: Productivity
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/roles: zaentrum-admin # its first user becomes its admin
  zaentrum.io/oidc-callbacks: /openid/callback
  zaentrum.io/public-paths: /manifest.webmanifest # browsers request it without cookies
  zaentrum.io/redirect-fetches: "true" # after a 401, it would stop syncing without a notice
