# Generated from deploy/chart by make generate.
# Only for a namespace without a Zaentrum resource. Set the hostname, and the same issuer as in api.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: media
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  name: platform
  annotations:
    helm.sh/resource-policy: keep
spec:
  hostname: media.example.org
  identity:
    issuer: https://media.example.org/auth/realms/zaentrum
    mode: external
