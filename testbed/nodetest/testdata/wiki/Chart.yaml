apiVersion: v2
name: wiki
description: Serves the files of a volume, and its own version, from a private image
version: 1.0.0
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: wiki, zaentrum.io/manifest: "{}"}
