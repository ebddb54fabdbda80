# The test replaces the name, the callback and the image.
apiVersion: v2
name: ADDON
version: 1.0.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: ADDON
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/oidc-callbacks: CALLBACK
