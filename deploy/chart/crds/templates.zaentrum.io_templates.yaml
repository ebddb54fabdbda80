---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: templates.templates.zaentrum.io
spec:
  group: templates.zaentrum.io
  names:
    kind: Template
    listKind: TemplateList
    plural: templates
    shortNames:
    - ztpl
    singular: template
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.sync
      name: Sync
      type: string
    - jsonPath: .spec.helm.chart.repository.name
      name: Chart
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Template renders Kubernetes objects from parameters, once for
          each TemplateInstance that references it.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: TemplateSpec describes what to render and how to keep it
              in sync.
            properties:
              gotemplate:
                description: GoTemplate is a Go template that renders YAML documents
                  from .parameters and .instance.
                minLength: 1
                type: string
              helm:
                description: Helm renders a chart.
                properties:
                  chart:
                    description: HelmChart locates a chart.
                    properties:
                      repository:
                        description: ChartRepository identifies one version of a chart
                          in a repository.
                        properties:
                          name:
                            description: Name is the name of the chart.
                            minLength: 1
                            type: string
                          url:
                            description: URL is an oci:// prefix, or the https://
                              address of a repository with an index.yaml.
                            minLength: 1
                            type: string
                          version:
                            description: Version is the exact version of the chart.
                            minLength: 1
                            type: string
                        required:
                        - name
                        - url
                        - version
                        type: object
                    required:
                    - repository
                    type: object
                  releaseName:
                    description: ReleaseName is .Release.Name. It defaults to the
                      name of the instance.
                    type: string
                  valuesTemplate:
                    description: ValuesTemplate is a Go template that renders the
                      chart's values from .parameters and .instance.
                    type: string
                  version:
                    description: 'Version is the Helm version. It is accepted only
                      for compatibility: zae always uses its built-in Helm library.'
                    enum:
                    - v3
                    - v4
                    type: string
                required:
                - chart
                type: object
              ignoreFields:
                description: IgnoreFields are the fields that users and other controllers
                  may change, such as spec.roles[*].jwtTokens.
                items:
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              outputs:
                description: Outputs copy fields of the live objects into the status
                  of each instance.
                items:
                  description: Output reads a field from every rendered object of
                    a kind.
                  properties:
                    apiVersion:
                      maxLength: 317
                      type: string
                    jsonPath:
                      description: JSONPath selects the field, in kubectl's syntax.
                      minLength: 1
                      type: string
                    kind:
                      maxLength: 63
                      type: string
                    name:
                      description: Name is the key under status.outputs.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - apiVersion
                  - jsonPath
                  - kind
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: outputs cannot read Secrets
                    rule: self.apiVersion != 'v1' || self.kind != 'Secret'
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              parameters:
                description: Parameters declares the parameters that instances may
                  set.
                items:
                  description: ParameterDefinition declares a parameter.
                  properties:
                    description:
                      description: Description documents the parameter.
                      type: string
                    name:
                      description: Name is the key under .parameters.
                      maxLength: 253
                      pattern: ^[A-Za-z0-9_.-]+$
                      type: string
                    required:
                      description: Required fails an instance if the parameter has
                        neither a default nor an override.
                      type: boolean
                    value:
                      description: Value is the default, of any JSON type. Without
                        it, an optional parameter is the empty string.
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                  - name
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              sync:
                default: revert
                description: Sync selects how changes to the rendered objects are
                  handled.
                enum:
                - revert
                - strict
                - once
                type: string
            type: object
            x-kubernetes-validations:
            - message: set exactly one of gotemplate and helm
              rule: has(self.gotemplate) != has(self.helm)
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
