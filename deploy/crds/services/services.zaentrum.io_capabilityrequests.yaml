---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: capabilityrequests.services.zaentrum.io
spec:
  group: services.zaentrum.io
  names:
    categories:
    - zaentrum
    kind: CapabilityRequest
    listKind: CapabilityRequestList
    plural: capabilityrequests
    singular: capabilityrequest
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.capabilities
      name: Capabilities
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          CapabilityRequest keeps operators installed even if no service needs them. It counts as one consumer of each listed
          operator. Each operator's Capability resource reports the result.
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
            description: CapabilityRequestSpec lists the requested operators.
            properties:
              capabilities:
                description: Capabilities are catalog IDs, such as external-secrets.
                items:
                  pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                  type: string
                maxItems: 32
                minItems: 1
                type: array
                x-kubernetes-list-type: set
            required:
            - capabilities
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
