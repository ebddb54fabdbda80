apiVersion: v2
name: argocd
description: One Argo CD AppProject per tenant, limited to the tenant's namespaces
version: 0.4.0
