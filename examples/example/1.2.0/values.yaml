# Default values. Do not set secret or generated inputs (database.url, config.key) here.
# The zaentrum key is reserved for the platform.
worker:
  replicas: 1
  logLevel: info
