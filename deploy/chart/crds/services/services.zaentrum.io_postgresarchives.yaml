---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: postgresarchives.services.zaentrum.io
spec:
  group: services.zaentrum.io
  names:
    kind: PostgresArchive
    listKind: PostgresArchiveList
    plural: postgresarchives
    singular: postgresarchive
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.service
      name: Service
      type: string
    - jsonPath: .spec.destination
      name: Destination
      type: string
    - jsonPath: .status.lastSuccessfulAt
      name: Last backup
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          PostgresArchive records a directory of backups and WAL files in an object store. The services controller writes it,
          and it outlives the service. Deleting it deletes nothing in the object store.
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
            description: ArchiveSpec holds what is needed to restore from an archive.
            properties:
              cluster:
                description: Cluster is the name of its CloudNativePG Cluster.
                type: string
              database:
                description: Database identifies a PostgreSQL database, and holds
                  what it takes to recover it.
                properties:
                  collate:
                    type: string
                  ctype:
                    type: string
                  encoding:
                    type: string
                  icuRules:
                    type: string
                  image:
                    description: Image is set if managed.overrides selects the image.
                    type: string
                  name:
                    type: string
                  owner:
                    type: string
                  parameters:
                    additionalProperties:
                      type: string
                    description: Parameters are the overridden settings that recovery
                      must not lower, such as max_connections.
                    type: object
                  provider:
                    description: Provider is icu or builtin. It is empty for libc.
                    type: string
                  providerLocale:
                    description: ProviderLocale is the locale of that provider, such
                      as de-DE.
                    type: string
                  systemID:
                    description: SystemID is the server's system identifier, which
                      a restore preserves.
                    type: string
                required:
                - name
                - owner
                type: object
              destination:
                description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each
                  archive is a directory in it, so services can share it.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: must be an s3 URL with a bucket and an optional path
                  rule: self.matches('^s3://[a-zA-Z0-9][-._a-zA-Z0-9]*(/[-._=a-zA-Z0-9]+)*/?$')
              endpoint:
                description: Endpoint is the URL of the S3 server. The default is
                  Amazon S3.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: must be an http or https URL without credentials or a query
                  rule: self.matches('^https?://[^@?#/ ]+(/[^@?# ]*)?$')
              secretName:
                description: |-
                  SecretName names a Secret in the same namespace with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and
                  optionally AWS_REGION, AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
                maxLength: 253
                pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                type: string
              service:
                description: Service is the name of the PostgresCluster that was backed
                  up.
                type: string
              storage:
                description: Storage is the size of the database's volume.
                type: string
              version:
                description: Version is the PostgreSQL version. A restore needs the
                  same major version.
                type: string
            required:
            - cluster
            - destination
            - secretName
            - service
            type: object
          status:
            description: ArchiveStatus describes the content of an archive, as last
              observed.
            properties:
              backups:
                description: Backups are the latest 100 backups, newest first.
                items:
                  description: BackupRun is one attempt to take a base backup.
                  properties:
                    completedAt:
                      format: date-time
                      type: string
                    message:
                      description: Message is the cause of a failure.
                      type: string
                    name:
                      type: string
                    phase:
                      description: BackupPhase is the state of one backup.
                      type: string
                    startedAt:
                      format: date-time
                      type: string
                  required:
                  - name
                  - phase
                  - startedAt
                  type: object
                type: array
              closedAt:
                description: ClosedAt is when the database stopped writing to the
                  archive.
                format: date-time
                type: string
              firstRecoverableAt:
                description: FirstRecoverableAt is the earliest point in time that
                  can be restored.
                format: date-time
                type: string
              lastSuccessfulAt:
                description: LastSuccessfulAt is when the latest successful backup
                  finished.
                format: date-time
                type: string
              lastWAL:
                description: LastWAL is the last WAL file that zae has seen in the
                  archive. A restore fails if the archive ends before it.
                type: string
              manifest:
                description: Manifest is a checksum of what was last written to the
                  file zae.json in the archive.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
