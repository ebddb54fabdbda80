apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenants.tenancy.zaentrum.io
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: tenancy.zaentrum.io
  names: {kind: Tenant, plural: tenants}
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A team that owns the namespaces labeled with its name.
          type: object
          properties:
            spec:
              type: object
              properties:
                accessControl:
                  type: object
                  properties:
                    owners:
                      type: object
                      properties:
                        users: {type: array, items: {type: string}}
                        groups: {type: array, items: {type: string}}
                    editors:
                      type: object
                      properties:
                        users: {type: array, items: {type: string}}
                        groups: {type: array, items: {type: string}}
                    viewers:
                      type: object
                      properties:
                        users: {type: array, items: {type: string}}
                        groups: {type: array, items: {type: string}}
