apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: integrationconfigs.tenancy.zaentrum.io
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: tenancy.zaentrum.io
  names: {kind: IntegrationConfig, plural: integrationconfigs}
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Settings that apply to all tenants.
          type: object
          properties:
            spec:
              type: object
              properties:
                accessControl:
                  type: object
                  properties:
                    privileged:
                      type: object
                      properties:
                        namespaces:
                          description: Regular expressions for the namespaces that no tenant may deploy to.
                          type: array
                          items: {type: string}
                        groups:
                          description: Groups that get every role of every tenant.
                          type: array
                          items: {type: string}
