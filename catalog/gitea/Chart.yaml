apiVersion: v2
name: gitea
description: Git repositories, issues and code review
version: 2.0.2
appVersion: "28.5.0"
home: https://about.gitea.com
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: gitea
  zaentrum.io/title: Gitea
  zaentrum.io/icon: branch
  zaentrum.io/category: Development
  zaentrum.io/any-user: "true"
  # The tile signs in through OpenID Connect, which updates the admin role.
  zaentrum.io/manifest: '{"ui": {"tiles": [{"key": "open", "title": "Gitea", "description": "Git repositories", "target": "/user/oauth2/zae"}]}}'
  zaentrum.io/mode: isolated
  zaentrum.io/sign-out-path: /user/logout
  zaentrum.io/oidc-callbacks: /user/oauth2/zae/callback
  zaentrum.io/passwords: "true"
  zaentrum.io/client-help: Open Gitea once, which creates your account. Then clone a repository's HTTPS address, and enter these details when Git asks.
  artifacthub.io/changes: |
    - {kind: security, description: "Gitea 28.5 fixes crashes that markup could cause, access to Terraform state, and checks of second factors and disabled accounts"}
    - {kind: security, description: "In Gitea 1.25, any user could run commands on the server"}
    - {kind: changed, description: "When it is upgraded from 1.25, Gitea migrates its database. A rollback cannot undo that, so take a backup first"}
    - {kind: changed, description: "Public repositories need a sign-in, unless you set anonymousAccess=true"}
