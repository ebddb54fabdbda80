# Override these four through the bootstrap chart's tenantValues.

# How Vault verifies ServiceAccount tokens.
kubernetes:
  host: https://kubernetes.default.svc:443
  # The API server's CA in PEM format, if Vault runs outside the cluster.
  caCert: ""
  # A ServiceAccount in the config namespace that can create TokenReviews. The bootstrap chart's tokenReviewer.create sets it.
  tokenReviewer: ""
  # The audience that tokens must have. Empty accepts the default token of a pod.
  audience: ""

# OpenID Connect login for the members of a Tenant. Setting issuer enables it.
sso:
  issuer: ""
  # The issuer's CA in PEM format, if it is private.
  caCert: ""
  # A Secret in the config namespace with the keys client_id and client_secret.
  credentialsSecret: vault-oidc
  userClaim: email
  groupsClaim: groups
  scopes: [email, groups]
  # Defaults to the callbacks of Vault's UI and CLI.
  redirectURIs: []

eso:
  refreshInterval: 1h0m0s
  # Vault's CA in PEM format. Defaults to the bootstrap chart's vault.caCert.
  caCert: ""

# The lifetime of a Vault token, in seconds.
tokenTTL: 3600

# The bootstrap chart sets the rest. These values serve only helm lint.
component: core
tenant: example
knownTenants: ""
accessControl: "{}"
serviceAccounts: []
deployments: []
bootstrap:
  version: 0.1.0
  address: https://vault.example.org
  connection: {}
  caCert: ""
  annotationPrefix: vault.stakater.com
  configNamespace: zae-vault
  sharedNamespace: shared
  authentication: {}
