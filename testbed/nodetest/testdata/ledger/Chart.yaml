apiVersion: v2
name: ledger
description: Writes numbered rows and a file for each, and can run a migration
version: 1.0.0
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: ledger, zaentrum.io/manifest: "{}"}
