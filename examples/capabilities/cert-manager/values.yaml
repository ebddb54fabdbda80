standIn:
  version: v1
  crds:
    certificates.cert-manager.io: Certificate
    issuers.cert-manager.io: Issuer
