---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zaentrums.zaentrum.io
spec:
  group: zaentrum.io
  names:
    kind: Zaentrum
    listKind: ZaentrumList
    plural: zaentrums
    singular: zaentrum
  scope: Namespaced
  versions:
  - name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Zaentrum is the platform. Another controller owns it; zae only
          reads the fields declared here.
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
            description: ZaentrumSpec is the part of the platform's spec that is exposed
              to addons.
            properties:
              eventStreaming:
                description: ZaentrumEventStreaming is the platform's event broker.
                properties:
                  bootstrap:
                    description: Bootstrap is the address of an external broker.
                    type: string
                  certSecret:
                    description: CertSecret is the Secret with the client certificate
                      for an external broker.
                    type: string
                  mode:
                    description: Mode is bundled, the default, or external.
                    type: string
                  topicPrefix:
                    description: TopicPrefix is the tenant prefix of every topic.
                      Defaults to "stube.".
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              hostname:
                description: Hostname is the platform's public hostname; zaentrum.localhost
                  when empty.
                type: string
              identity:
                description: ZaentrumIdentity configures the platform's token issuer.
                properties:
                  issuer:
                    type: string
                  issuerScheme:
                    description: IssuerScheme is the scheme of the bundled issuer;
                      http when empty.
                    type: string
                  mode:
                    description: Mode is bundled, the default, or external.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              imagePullSecrets:
                description: ImagePullSecrets are pull secret names.
                items:
                  type: string
                type: array
              network:
                description: ZaentrumNetwork is the platform's network.
                properties:
                  issuerHostAliasIP:
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              partOf:
                description: PartOf is the value of app.kubernetes.io/part-of; the
                  namespace when empty.
                type: string
              tls:
                description: TLS, when set, makes the issuer URL that is derived from
                  the hostname use https.
                properties:
                  secretName:
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              vpn:
                description: ZaentrumVPN is the proxy through which pods labeled zaentrum.io/vpn
                  reach hosts outside the cluster.
                properties:
                  clusterCIDRs:
                    description: ClusterCIDRs are the only destinations that such
                      pods may connect to. Required with Proxy.
                    items:
                      type: string
                    type: array
                  proxy:
                    description: Proxy is socks5://host:port or socks5h://host:port,
                      without credentials or a path.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Status belongs to the platform's own controller and is not
              read.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
    served: true
    storage: true
    subresources:
      status: {}
