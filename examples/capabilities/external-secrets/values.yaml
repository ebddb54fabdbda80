standIn:
  version: v1
  crds:
    externalsecrets.external-secrets.io: ExternalSecret
    secretstores.external-secrets.io: SecretStore
