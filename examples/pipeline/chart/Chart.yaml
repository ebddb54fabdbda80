apiVersion: v2
name: shop
description: A web application with a database, a migration and a nightly Job
version: 0.1.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: shop
  zaentrum.io/manifest: "{}"
