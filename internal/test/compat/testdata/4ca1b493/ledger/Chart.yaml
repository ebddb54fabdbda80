apiVersion: v2
name: ledger
description: Draws keys in the ways that public charts do. The records name positions in its templates, so do not edit them.
version: 1.1.0
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: ledger
  zaentrum.io/manifest: "{}"
