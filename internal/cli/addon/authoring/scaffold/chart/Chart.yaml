apiVersion: v2
name: "@NAME@"
description: What the addon does, in one sentence
type: application
# The chart version. Increase it with every change.
version: 0.1.0
# The application version. Change it together with image.tag in values.yaml.
appVersion: "0.1.0"
annotations:
  zaentrum.io/addon: "true"
  # The Service to which zae's proxy sends requests, on port 80. In a copy, the addon's name replaces the chart's.
  zaentrum.io/primary: "@NAME@"
  # The tile on the home page.
  zaentrum.io/title: "@NAME@"
  zaentrum.io/description: What the addon does, in one sentence
  zaentrum.io/icon: puzzle
  # Remove this only if the application serves /.well-known/zaentrum-capability.json itself.
  zaentrum.io/manifest: "{}"
  # Suggest paths that need no sign-in, if the application protects them itself:
  # zaentrum.io/public-paths: /api
