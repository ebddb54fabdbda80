# What the operator would set, for helm lint and helm template.
zaentrum: {url: "https://webdav.apps.example.org"}
