apiVersion: v2
name: miniflux
description: A minimalist feed reader
type: application
version: 1.1.1
appVersion: "2.3.6"
home: https://miniflux.app
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: miniflux
  zaentrum.io/title: Miniflux
  zaentrum.io/description: A minimalist feed reader
  zaentrum.io/icon: rss
  zaentrum.io/category: Reading
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/sign-out-path: /logout
  zaentrum.io/oidc-callbacks: /oauth2/oidc/callback
  # Its own API, and the Fever and Google Reader APIs. Miniflux checks their credentials itself.
  # /js has only static files. Browsers request the service worker there without cookies, because it is a module.
  zaentrum.io/public-paths: /v1,/fever,/reader/api/0,/accounts/ClientLogin,/js
