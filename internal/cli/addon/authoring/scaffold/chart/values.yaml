# Default values. Do not set secret or generated inputs (upstream.token, config.key) here.
# The zaentrum key is reserved for the platform.
logLevel: info
upstream:
  url: https://api.example.org
memory: 128Mi
image:
  repository: "ghcr.io/example/@NAME@"
  tag: "0.1.0"
