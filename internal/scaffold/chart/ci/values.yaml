# For helm lint and helm template, which have no operator to say what the platform is and to generate values.
upstream:
  token: only-for-rendering
config:
  key: b25seSBmb3IgcmVuZGVyaW5nIGEgY2hhcnQsIG5vIGtleQ==
zaentrum:
  namespace: zaentrum
  hostname: media.example.org
  issuer: https://media.example.org/auth/realms/zaentrum
  issuerHostAliasIP: ""
  imagePullSecrets: []
  partOf: zaentrum-addons
  events:
    brokers: kafka:9092
    topicPrefix: stube.
    tlsSecret: ""
  media:
    claimName: media
