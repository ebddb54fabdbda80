# What an installation starts from. Secret and generated inputs (upstream.token, config.key) have no place here, and the
# key zaentrum is the platform's.
logLevel: info
upstream:
  url: https://api.example.org
