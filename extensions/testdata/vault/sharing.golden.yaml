---
# Instance: zaentrum/zae-vault
apiVersion: v1
data: {}
kind: ConfigMap
metadata:
  name: zae-vault-skipped-tenants
  namespace: zaentrum
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Namespace
metadata:
  name: bank
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
  connection:
    address: https://vault.invalid
  name: bank
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: SecretEngineMount
metadata:
  annotations:
    templates.zaentrum.io/requires: Namespace/zae-vault/bank
  name: bank-kv
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: kv
  options:
    version: "2"
  type: kv
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Namespace
metadata:
  name: shop
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
  connection:
    address: https://vault.invalid
  name: shop
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: SecretEngineMount
metadata:
  annotations:
    templates.zaentrum.io/requires: Namespace/zae-vault/shop
  name: shop-kv
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: kv
  options:
    version: "2"
  type: kv
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Namespace
metadata:
  name: shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
  connection:
    address: https://vault.invalid
  name: shared
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: SecretEngineMount
metadata:
  annotations:
    templates.zaentrum.io/requires: Namespace/zae-vault/shared
  name: shared-kv
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: kv
  options:
    version: "2"
  type: kv
---
# Instance: zaentrum/zae-vault
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: "SecretEngineMount/zae-vault/bank-kv,SecretEngineMount/zae-vault/shared-kv"
    tenancy.zaentrum.io/warning: "the tenant has no members"
  name: zae-vault-bank
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: bank
    - name: knownTenants
      value: "bank,shop"
    - name: serviceAccounts
      valueFrom:
        objectFieldRef:
          apiVersion: v1
          jsonPath: ".items"
          kind: ServiceAccount
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: bank
    - name: accessControl
      value: "{}"
  templateRef:
    name: zae-vault-core
---
# Instance: zaentrum/zae-vault
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: "SecretEngineMount/zae-vault/bank-kv,SecretEngineMount/zae-vault/shared-kv"
  name: zae-vault-bank.eso
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: bank
    - name: knownTenants
      value: "bank,shop"
    - name: serviceAccounts
      valueFrom:
        objectFieldRef:
          apiVersion: v1
          jsonPath: ".items"
          kind: ServiceAccount
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: bank
    - name: deployments
      valueFrom:
        objectFieldRef:
          apiVersion: apps/v1
          jsonPath: ".items"
          kind: Deployment
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: bank
  templateRef:
    name: zae-vault-eso
---
# Instance: zaentrum/zae-vault
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: "SecretEngineMount/zae-vault/shop-kv,SecretEngineMount/zae-vault/shared-kv"
  name: zae-vault-shop
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: shop
    - name: knownTenants
      value: "bank,shop"
    - name: serviceAccounts
      valueFrom:
        objectFieldRef:
          apiVersion: v1
          jsonPath: ".items"
          kind: ServiceAccount
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: shop
    - name: accessControl
      value: "{\"editors\":{\"groups\":[]},\"owners\":{\"groups\":[\"shop-admins\"]},\"viewers\":{\"groups\":[\"*\",\"a\\u003cno value\\u003eb\"],\"users\":[\"ada@example.org\"]}}"
  templateRef:
    name: zae-vault-core
---
# Instance: zaentrum/zae-vault
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: "SecretEngineMount/zae-vault/shop-kv,SecretEngineMount/zae-vault/shared-kv"
  name: zae-vault-shop.eso
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: shop
    - name: knownTenants
      value: "bank,shop"
    - name: serviceAccounts
      valueFrom:
        objectFieldRef:
          apiVersion: v1
          jsonPath: ".items"
          kind: ServiceAccount
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: shop
    - name: deployments
      valueFrom:
        objectFieldRef:
          apiVersion: apps/v1
          jsonPath: ".items"
          kind: Deployment
          namespaceSelector:
            matchLabels:
              stakater.com/tenant: shop
  templateRef:
    name: zae-vault-eso
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: bank
  path: kubernetes
  type: kubernetes
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  kubernetesHost: https://kubernetes.default.svc:443
  name: bank
  path: kubernetes
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.bank-prod.batch
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/bank-prod/batch/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/bank-prod/batch/*" { capabilities = ["read", "list"] }
    path "kv/delete/bank-prod/batch/*" { capabilities = ["update"] }
    path "kv/undelete/bank-prod/batch/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/bank.bank-prod.batch
  name: bank.bank-prod.batch
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  path: kubernetes/bank
  policies:
    - bank.bank-prod.batch
  targetNamespaces:
    targetNamespaces:
      - bank-prod
  targetServiceAccounts:
    - batch
  tokenTTL: 3600
---
# Instance: zaentrum/zae-vault-bank
apiVersion: v1
data:
  VAULT_ADDR: https://vault.invalid
  VAULT_AUTH_PATH: kubernetes/bank
  VAULT_KV_MOUNT: kv
  VAULT_KV_PATH: bank-prod/batch
  VAULT_NAMESPACE: bank
  VAULT_ROLE: bank.bank-prod.batch
kind: ConfigMap
metadata:
  name: vault-config-batch
  namespace: bank-prod
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.bank-prod.web
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/bank-prod/web/*" { capabilities = ["read"] }
    path "kv/metadata/bank-prod/web/*" { capabilities = ["read", "list"] }
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/bank.bank-prod.web
  name: bank.bank-prod.web
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  path: kubernetes/bank
  policies:
    - bank.bank-prod.web
  targetNamespaces:
    targetNamespaces:
      - bank-prod
  targetServiceAccounts:
    - web
  tokenTTL: 3600
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.bank-prod.web.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/shop/bank/*" { capabilities = ["read"] }
    path "kv/metadata/shop/bank/*" { capabilities = ["read", "list"] }
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/bank.bank-prod.web.shared
  name: bank.bank-prod.web.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  path: kubernetes/bank
  policies:
    - bank.bank-prod.web.shared
  targetNamespaces:
    targetNamespaces:
      - bank-prod
  targetServiceAccounts:
    - web
  tokenTTL: 3600
---
# Instance: zaentrum/zae-vault-bank
apiVersion: v1
data:
  VAULT_ADDR: https://vault.invalid
  VAULT_AUTH_PATH: kubernetes/bank
  VAULT_KV_MOUNT: kv
  VAULT_KV_PATH: bank-prod/web
  VAULT_NAMESPACE: bank
  VAULT_ROLE: bank.bank-prod.web
  VAULT_SHARED_NAMESPACE: shared
  VAULT_SHARED_ROLE: bank.bank-prod.web.shared
kind: ConfigMap
metadata:
  name: vault-config-web
  namespace: bank-prod
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: bank
  path: kubernetes
  type: kubernetes
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  kubernetesHost: https://kubernetes.default.svc:443
  name: bank
  path: kubernetes
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.sso
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: oidc
  path: sso
  type: oidc
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: JWTOIDCAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.sso
  namespace: zae-vault
spec:
  OIDCCredentials:
    passwordKey: client_secret
    secret:
      name: vault-oidc
    usernameKey: client_id
  OIDCDiscoveryURL: https://id.invalid
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  path: sso/oidc
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.sso-editors
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/*" { capabilities = ["read", "list"] }
    path "kv/delete/*" { capabilities = ["update"] }
    path "kv/undelete/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.sso-owners
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/*" { capabilities = ["read", "list", "create", "update", "patch", "delete"] }
    path "kv/delete/*" { capabilities = ["update"] }
    path "kv/undelete/*" { capabilities = ["update"] }
    path "kv/destroy/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-bank
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: bank.sso-viewers
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: bank
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read"] }
    path "kv/metadata/*" { capabilities = ["read", "list"] }
---
# Instance: zaentrum/zae-vault-bank.eso
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: site.db
  namespace: bank-prod
spec:
  dataFrom:
    - extract:
        key: bank-prod/web/database
  refreshInterval: "1h0m0s"
  secretStoreRef:
    kind: SecretStore
    name: vault-web
  target:
    name: site.db
---
# Instance: zaentrum/zae-vault-bank.eso
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: site.orders
  namespace: bank-prod
spec:
  dataFrom:
    - extract:
        key: shop/bank/api/orders
  refreshInterval: "1h0m0s"
  secretStoreRef:
    kind: SecretStore
    name: vault-web.shared
  target:
    name: site.orders
---
# Instance: zaentrum/zae-vault-bank.eso
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: vault-web
  namespace: bank-prod
spec:
  provider:
    vault:
      auth:
        kubernetes:
          mountPath: kubernetes/bank
          role: bank.bank-prod.web
          serviceAccountRef:
            name: web
      namespace: bank
      path: kv
      server: https://vault.invalid
      version: v2
---
# Instance: zaentrum/zae-vault-bank.eso
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: vault-web.shared
  namespace: bank-prod
spec:
  provider:
    vault:
      auth:
        kubernetes:
          mountPath: kubernetes/bank
          role: bank.bank-prod.web.shared
          serviceAccountRef:
            name: web
      namespace: shared
      path: kv
      server: https://vault.invalid
      version: v2
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: shop
  path: kubernetes
  type: kubernetes
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  kubernetesHost: https://kubernetes.default.svc:443
  name: shop
  path: kubernetes
---
# Instance: zaentrum/zae-vault-shop
apiVersion: v1
data:
  error: "unknown annotation vault.stakater.com/acess; use access, share-with or read-from"
kind: ConfigMap
metadata:
  labels:
    vault.zaentrum.io/error: "true"
  name: vault-config-typo.error
  namespace: shop-prod
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.shop-prod.web
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/shop-prod/web/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/shop-prod/web/*" { capabilities = ["read", "list"] }
    path "kv/delete/shop-prod/web/*" { capabilities = ["update"] }
    path "kv/undelete/shop-prod/web/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/shop.shop-prod.web
  name: shop.shop-prod.web
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  path: kubernetes/shop
  policies:
    - shop.shop-prod.web
  targetNamespaces:
    targetNamespaces:
      - shop-prod
  targetServiceAccounts:
    - web
  tokenTTL: 3600
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.shop-prod.web.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/shop/bank/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/shop/bank/*" { capabilities = ["read", "list"] }
    path "kv/delete/shop/bank/*" { capabilities = ["update"] }
    path "kv/undelete/shop/bank/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/shop.shop-prod.web.shared
  name: shop.shop-prod.web.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  path: kubernetes/shop
  policies:
    - shop.shop-prod.web.shared
  targetNamespaces:
    targetNamespaces:
      - shop-prod
  targetServiceAccounts:
    - web
  tokenTTL: 3600
---
# Instance: zaentrum/zae-vault-shop
apiVersion: v1
data:
  VAULT_ADDR: https://vault.invalid
  VAULT_AUTH_PATH: kubernetes/shop
  VAULT_KV_MOUNT: kv
  VAULT_KV_PATH: shop-prod/web
  VAULT_NAMESPACE: shop
  VAULT_ROLE: shop.shop-prod.web
  VAULT_SHARED_NAMESPACE: shared
  VAULT_SHARED_ROLE: shop.shop-prod.web.shared
kind: ConfigMap
metadata:
  name: vault-config-web
  namespace: shop-prod
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: shop
  path: kubernetes
  type: kubernetes
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: KubernetesAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.shared
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shared
  connection:
    address: https://vault.invalid
  kubernetesHost: https://kubernetes.default.svc:443
  name: shop
  path: kubernetes
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: AuthEngineMount
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.sso
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  config:
    listingVisibility: hidden
  connection:
    address: https://vault.invalid
  name: oidc
  path: sso
  type: oidc
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: JWTOIDCAuthEngineConfig
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.sso
  namespace: zae-vault
spec:
  OIDCCredentials:
    passwordKey: client_secret
    secret:
      name: vault-oidc
    usernameKey: client_id
  OIDCDiscoveryURL: https://id.invalid
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  path: sso/oidc
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.sso-editors
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/*" { capabilities = ["read", "list"] }
    path "kv/delete/*" { capabilities = ["update"] }
    path "kv/undelete/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.sso-owners
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read", "create", "update", "patch", "delete"] }
    path "kv/metadata/*" { capabilities = ["read", "list", "create", "update", "patch", "delete"] }
    path "kv/delete/*" { capabilities = ["update"] }
    path "kv/undelete/*" { capabilities = ["update"] }
    path "kv/destroy/*" { capabilities = ["update"] }
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: JWTOIDCAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/shop.sso-owners
  name: shop.sso-owners-groups
  namespace: zae-vault
spec:
  OIDCScopes:
    - email
    - groups
  allowedRedirectURIs:
    - https://vault.invalid/ui/vault/auth/sso/oidc/oidc/callback
    - http://localhost:8250/oidc/callback
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  boundClaims:
    groups:
      - shop-admins
  boundClaimsType: string
  connection:
    address: https://vault.invalid
  name: owners-groups
  path: sso/oidc
  roleType: oidc
  tokenMaxTTL: "3600s"
  tokenPolicies:
    - shop.sso-owners
  tokenTTL: "3600s"
  userClaim: email
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Policy
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: shop.sso-viewers
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  connection:
    address: https://vault.invalid
  policy: |
    path "kv/data/*" { capabilities = ["read"] }
    path "kv/metadata/*" { capabilities = ["read", "list"] }
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: JWTOIDCAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/shop.sso-viewers
  name: shop.sso-viewers-groups
  namespace: zae-vault
spec:
  OIDCScopes:
    - email
    - groups
  allowedRedirectURIs:
    - https://vault.invalid/ui/vault/auth/sso/oidc/oidc/callback
    - http://localhost:8250/oidc/callback
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  boundClaims:
    groups:
      - "*"
      - "a<no value>b"
  boundClaimsType: string
  connection:
    address: https://vault.invalid
  name: viewers-groups
  path: sso/oidc
  roleType: oidc
  tokenMaxTTL: "3600s"
  tokenPolicies:
    - shop.sso-viewers
  tokenTTL: "3600s"
  userClaim: email
---
# Instance: zaentrum/zae-vault-shop
apiVersion: redhatcop.redhat.io/v1alpha1
kind: JWTOIDCAuthEngineRole
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/requires: Policy/zae-vault/shop.sso-viewers
  name: shop.sso-viewers-users
  namespace: zae-vault
spec:
  OIDCScopes:
    - email
    - groups
  allowedRedirectURIs:
    - https://vault.invalid/ui/vault/auth/sso/oidc/oidc/callback
    - http://localhost:8250/oidc/callback
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: shop
  boundClaims:
    email:
      - ada@example.org
  boundClaimsType: string
  connection:
    address: https://vault.invalid
  name: viewers-users
  path: sso/oidc
  roleType: oidc
  tokenMaxTTL: "3600s"
  tokenPolicies:
    - shop.sso-viewers
  tokenTTL: "3600s"
  userClaim: email
