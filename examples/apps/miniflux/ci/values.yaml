# What the operator would set, for helm lint and helm template.
zaentrum: {url: "https://miniflux.apps.example.org"}
database: {url: "postgres://miniflux@db/miniflux"}
admin: {password: only-for-rendering}
