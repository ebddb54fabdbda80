# Flux needs no custom health check, because an addon's conditions follow kstatus.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: addons
  namespace: flux-system
spec:
  sourceRef:
    kind: GitRepository
    name: flux-system
  path: ./addons
  interval: 10m
  wait: true
  timeout: 10m
  prune: true # zae keeps the data of a pruned addon or service
