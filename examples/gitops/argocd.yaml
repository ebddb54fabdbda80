apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: addons
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://git.example.org/cluster.git
    targetRevision: main
    path: addons
  destination:
    server: https://kubernetes.default.svc
    namespace: zaentrum
  syncPolicy:
    automated:
      selfHeal: true
      prune: true # zae keeps the data of a pruned addon or service
    syncOptions:
      - ServerSideApply=true # client-side apply drops null values
