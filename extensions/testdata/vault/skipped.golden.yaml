---
# Instance: zaentrum/zae-vault
apiVersion: v1
data:
  a.b: "the name is not a DNS label (lowercase letters, digits and hyphens, no dots)"
  aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: "the name is longer than 63 characters"
  shared: "the name is that of the shared Vault namespace"
  sys: "the name is reserved in Vault"
kind: ConfigMap
metadata:
  name: zae-vault-skipped-tenants
  namespace: zaentrum
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: Namespace
metadata:
  name: idle
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
  connection:
    address: https://vault.invalid
  name: idle
---
# Instance: zaentrum/zae-vault
apiVersion: redhatcop.redhat.io/v1alpha1
kind: SecretEngineMount
metadata:
  annotations:
    templates.zaentrum.io/requires: Namespace/zae-vault/idle
  name: idle-kv
  namespace: zae-vault
spec:
  authentication:
    path: kubernetes
    role: zae-vault
    serviceAccount:
      name: zae-vault
    targetNamespace: idle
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
