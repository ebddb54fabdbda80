# Values for helm lint and helm template. In a cluster, the operator supplies the platform and generated values.
upstream:
  token: only-for-rendering
config:
  key: b25seSBmb3IgcmVuZGVyaW5nIGEgY2hhcnQsIG5vIGtleQ==
zaentrum:
  namespace: zaentrum
  hostname: media.example.org
  url: https://@NAME@.apps.example.org
  issuer: https://media.example.org/auth/realms/zaentrum
  issuerHostAliasIP: ""
  imagePullSecrets: []
  partOf: zaentrum-addons
  vpn:
    proxy: ""
  events:
    brokers: kafka:9092
    topicPrefix: stube.
    tlsSecret: ""
  media:
    claimName: media
