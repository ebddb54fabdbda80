---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: redisinstances.services.zaentrum.io
spec:
  group: services.zaentrum.io
  names:
    kind: RedisInstance
    listKind: RedisInstanceList
    plural: redisinstances
    singular: redisinstance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.datastore.mode
      name: Mode
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.message
      name: Message
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: RedisInstance is a Redis server.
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
            default: {}
            description: RedisSpec is the desired state of a RedisInstance.
            properties:
              acceptDataLoss:
                description: |-
                  AcceptDataLoss lets a service continue without the data that its status reports as lost, newer or not copied. The
                  status names the value, which applies only to that loss.
                maxLength: 253
                type: string
              adopt:
                description: |-
                  Adopt names the existing custom resource of the datastore's operator or, for Meilisearch, the existing Helm
                  release. zae never modifies it.
                properties:
                  name:
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
              backup:
                description: |-
                  Backup enables scheduled backups and continuous WAL archiving. It is ignored in adopt and external mode. Only
                  PostgresCluster supports it.
                properties:
                  destination:
                    description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each
                      archive is a directory in it, so services can share it.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: must be an s3 URL with a bucket and an optional path
                      rule: self.matches('^s3://[a-zA-Z0-9][-._a-zA-Z0-9]*(/[-._=a-zA-Z0-9]+)*/?$')
                  endpoint:
                    description: Endpoint is the URL of the S3 server. The default
                      is Amazon S3.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: must be an http or https URL without credentials or
                        a query
                      rule: self.matches('^https?://[^@?#/ ]+(/[^@?# ]*)?$')
                  retention:
                    default: 30d
                    description: Retention is how far back the database can be restored,
                      in days (d), weeks (w) or months (m).
                    maxLength: 6
                    type: string
                    x-kubernetes-validations:
                    - message: must be a number of days, weeks or months, such as
                        30d, 8w or 6m
                      rule: self.matches('^[1-9][0-9]*[dwm]$')
                  schedule:
                    default: 0 3 * * *
                    description: Schedule is a cron expression with five fields, in
                      UTC.
                    maxLength: 128
                    type: string
                    x-kubernetes-validations:
                    - message: must be a cron expression with five fields, such as
                        0 3 * * *
                      rule: self.matches('^[-*?,/a-zA-Z0-9]+( +[-*?,/a-zA-Z0-9]+){4}$')
                  secretName:
                    description: |-
                      SecretName names a Secret in the same namespace with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and
                      optionally AWS_REGION, AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - destination
                - secretName
                type: object
              copyAttempt:
                description: CopyAttempt retries a failed copy each time it is increased.
                format: int64
                minimum: 0
                type: integer
              copyData:
                description: CopyData makes a migration copy the data to the new datastore.
                  Only PostgresCluster supports it.
                type: boolean
              deletionPolicy:
                default: Delete
                description: |-
                  DeletionPolicy applies when the service is deleted or migrated to another datastore. With Retain, zae leaves the
                  objects in place and stops managing them.
                enum:
                - Delete
                - Retain
                type: string
              deletionProtection:
                description: DeletionProtection holds any deletion or migration that
                  would delete data, until it is set to false.
                type: boolean
              external:
                description: External describes a datastore that runs elsewhere.
                properties:
                  secretName:
                    description: SecretName names a Secret in the same namespace that
                      has the key uri. zae never modifies the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - secretName
                type: object
              managed:
                description: Managed configures the objects that zae creates. It is
                  ignored in adopt and external mode, except for consumersOnly.
                properties:
                  consumersOnly:
                    description: |-
                      ConsumersOnly adds a NetworkPolicy to a PostgreSQL or Redis that admits only its consumers, its operator and zae. In
                      adopt mode, it applies only to the datastore that the service was created with.
                    type: boolean
                  cpu:
                    description: CPU is the CPU limit of each PostgreSQL or Redis
                      instance. By default there is none.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: must be an amount such as 500m or 2
                      rule: self.matches('^([1-9][0-9]*m?|[0-9]+[.][0-9]{1,3})$')
                  extensions:
                    description: Extensions are created in a PostgreSQL database.
                      Only permitted ones are accepted. Removing one does not drop
                      it.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  instances:
                    description: Instances is the number of replicas. The default
                      is 1, or 2 for Redis replication.
                    format: int32
                    maximum: 99
                    minimum: 1
                    type: integer
                  locale:
                    description: |-
                      Locale is the locale of a new PostgreSQL database: a language tag for ICU, such as de-DE, or a locale of the image,
                      such as C or de_DE.UTF-8. The default is C.UTF-8, or that of the database that is copied.
                    maxLength: 64
                    pattern: ^[a-zA-Z][-_.@a-zA-Z0-9]*$
                    type: string
                  memory:
                    description: Memory is the memory limit of each PostgreSQL or
                      Redis instance. The default for a new datastore is 2Gi.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: must be a size such as 512Mi or 4Gi
                      rule: self.matches('^[1-9][0-9]*([.][0-9]+)?[MGT]i?$')
                  name:
                    description: Name replaces the service's name in the names of
                      the objects. Changing it replaces the datastore.
                    maxLength: 40
                    pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  overrides:
                    description: |-
                      Overrides is merged into the spec of the third-party operator's custom resource, or into the chart's values. It
                      must not contain credentials.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  storage:
                    description: Storage is the volume size per instance. The default
                      is 1Gi.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: must be a size such as 500Mi or 10Gi
                      rule: self.matches('^[1-9][0-9]*([.][0-9]+)?[MGT]i?$')
                  storageClass:
                    description: StorageClass defaults to the cluster's default class.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                  version:
                    description: Version is the version of the datastore, such as
                      7.2.11. If it is not set, a running datastore keeps its version.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: must be a version such as 17.5 or 7.2.11, without a
                        prefix
                      rule: self.matches('^[0-9]+([.][0-9]+){0,3}$')
                type: object
              mode:
                default: managed
                description: |-
                  Mode is managed (zae creates the datastore), adopt (it exists in this namespace) or external (it runs elsewhere).
                  Changing it does not copy data, unless copyData is set.
                enum:
                - managed
                - adopt
                - external
                type: string
              passwordRevision:
                description: PasswordRevision replaces the generated password each
                  time it is increased.
                format: int64
                minimum: 0
                type: integer
              restore:
                description: |-
                  Restore fills the service's first managed database from an archive, and has no effect after that. Only
                  PostgresCluster supports it.
                properties:
                  archive:
                    description: Archive is the name of the archive's directory in
                      the destination.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                  database:
                    description: Database is the database to publish. It is only needed
                      if the archive does not record it, and then defaults to app.
                    maxLength: 63
                    type: string
                  destination:
                    description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each
                      archive is a directory in it, so services can share it.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: must be an s3 URL with a bucket and an optional path
                      rule: self.matches('^s3://[a-zA-Z0-9][-._a-zA-Z0-9]*(/[-._=a-zA-Z0-9]+)*/?$')
                  endpoint:
                    description: Endpoint is the URL of the S3 server. The default
                      is Amazon S3.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: must be an http or https URL without credentials or
                        a query
                      rule: self.matches('^https?://[^@?#/ ]+(/[^@?# ]*)?$')
                  owner:
                    description: Owner is the owner of that database. The default
                      is the database's name.
                    maxLength: 63
                    type: string
                  secretName:
                    description: |-
                      SecretName names a Secret in the same namespace with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and
                      optionally AWS_REGION, AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                  time:
                    description: Time is the point in time to restore, in RFC 3339
                      format. The default is the end of the archive.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - archive
                - destination
                - secretName
                type: object
              skipVerify:
                description: |-
                  SkipVerify lets a migration delete the old datastore without connecting to the new one. A URI that names the old
                  datastore is still refused. Remove the field after the migration, or it applies to the next one too.
                type: boolean
              temporaryAddon:
                description: |-
                  TemporaryAddon names the temporary addon that the service is created for. The service and its data are deleted with
                  that addon, unless the service is protected, has another consumer, or has taken kept data back.
                maxLength: 40
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                type: string
              type:
                default: standalone
                description: |-
                  Type selects the Redis operator's resource kind: Redis or RedisReplication. Changing it replaces a managed
                  datastore.
                enum:
                - standalone
                - replication
                type: string
            type: object
            x-kubernetes-validations:
            - message: backup and restore are only supported for postgres
              rule: '!has(self.backup) && !has(self.restore)'
            - message: copyData is only supported for postgres
              rule: '!has(self.copyData) && !has(self.copyAttempt)'
            - message: more than one instance requires type replication
              rule: has(self.type) && self.type == 'replication' || !has(self.managed)
                || !has(self.managed.instances) || self.managed.instances == 1
            - message: mode adopt requires adopt.name
              rule: '!has(self.mode) || self.mode != ''adopt'' || has(self.adopt)'
            - message: mode external requires external.secretName
              rule: '!has(self.mode) || self.mode != ''external'' || has(self.external)'
            - message: restore can only be set when the service is created; restore
                into a new service
              rule: '!has(self.restore) || has(oldSelf.restore) && self.restore ==
                oldSelf.restore'
            - message: temporaryAddon can only be set when the service is created,
                and cannot be changed
              rule: 'has(self.temporaryAddon) ? has(oldSelf.temporaryAddon) && self.temporaryAddon
                == oldSelf.temporaryAddon : !has(oldSelf.temporaryAddon)'
          status:
            default:
              observedGeneration: 0
            description: Status has a default so that kstatus does not report a new
              resource as current before its first reconcile.
            properties:
              address:
                description: Address is the HOST:PORT in the connection Secret. It
                  is not set for an external datastore, whose URI is secret.
                type: string
              applied:
                description: |-
                  Applied records the datastore that the connection Secret points to, and everything that must be cleaned up. Objects
                  are recorded before they are created, so a crash cannot leak any.
                properties:
                  capabilities:
                    description: Capabilities are the operators that this service
                      has requested and not yet released.
                    items:
                      type: string
                    type: array
                  expiredLossIDs:
                    description: ExpiredLossIDs are the values of spec.acceptDataLoss
                      whose migration has ended. They release no later migration.
                    items:
                      type: string
                    type: array
                  mode:
                    description: Mode selects who owns a datastore.
                    enum:
                    - managed
                    - adopt
                    - external
                    type: string
                  objects:
                    description: Objects are the objects that the spec needs, in creation
                      order.
                    items:
                      description: ObjectReference identifies an object in the service's
                        namespace. A Helm release has the kind HelmRelease.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                        uid:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                  orphans:
                    description: |-
                      Orphans are objects of an earlier spec that have yet to be deleted or, with the Retain policy, handed over to the
                      user.
                    items:
                      description: ObjectReference identifies an object in the service's
                        namespace. A Helm release has the kind HelmRelease.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                        uid:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                  previous:
                    description: Previous is the datastore, as KIND/NAME, that the
                      connection Secret pointed to before an unfinished migration.
                    type: string
                  ref:
                    description: Ref is the third-party operator's custom resource,
                      the Helm release or the external Secret, as KIND/NAME.
                    type: string
                  references:
                    additionalProperties:
                      type: string
                    description: References maps each referenced service to the revision
                      of its connection that is in use.
                    type: object
                  restricted:
                    description: Restricted is the adopted datastore, as KIND/NAME,
                      for which the service was created with managed.consumersOnly.
                    type: string
                  takenOver:
                    description: |-
                      TakenOver lists the datastores, as KIND/NAME, that zae created and the user now manages, for example after a helm
                      upgrade. They are never deleted, and neither are the objects that they need.
                    items:
                      type: string
                    type: array
                  type:
                    type: string
                type: object
              backup:
                description: Backup is set while backups are enabled. The condition
                  BackedUp reports any failure.
                properties:
                  archive:
                    description: Archive names the PostgresArchive.
                    type: string
                  dueAt:
                    description: DueAt is the first scheduled time that no successful
                      backup has followed.
                    format: date-time
                    type: string
                  firstRecoverableAt:
                    description: FirstRecoverableAt is the earliest point in time
                      that can be restored.
                    format: date-time
                    type: string
                  lastSuccessfulAt:
                    description: LastSuccessfulAt is when the latest successful backup
                      finished.
                    format: date-time
                    type: string
                  request:
                    description: Request is the last value of the annotation zaentrum.io/backup-request
                      for which a backup was started.
                    type: string
                required:
                - archive
                type: object
              binding:
                description: Binding names the connection Secret. The name is the
                  same in every mode.
                properties:
                  name:
                    maxLength: 253
                    pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
              capabilities:
                description: Capabilities are the operators that the service needs,
                  in install order.
                items:
                  description: |-
                    CapabilityState is the provenance and readiness of an operator. The controller detects both again before it changes
                    a release.
                  properties:
                    bundledChartVersion:
                      description: BundledChartVersion is the version that the catalog
                        pins.
                      type: string
                    consumers:
                      description: Consumers is the number of services in the cluster
                        that need the operator, directly or as a prerequisite.
                      format: int32
                      type: integer
                    controller:
                      description: Controller is the workload that runs an operator.
                      properties:
                        image:
                          type: string
                        kind:
                          type: string
                        name:
                          type: string
                        namespace:
                          type: string
                      required:
                      - kind
                      - name
                      - namespace
                      type: object
                    installedChartVersion:
                      type: string
                    lastTransitionTime:
                      description: LastTransitionTime is when provenance or readiness
                        last changed.
                      format: date-time
                      type: string
                    message:
                      type: string
                    name:
                      type: string
                    provenance:
                      description: Provenance is owned, adopted, absent or indeterminate.
                      type: string
                    ready:
                      type: boolean
                    reason:
                      type: string
                    releaseName:
                      type: string
                    releaseNamespace:
                      type: string
                  required:
                  - consumers
                  - name
                  - provenance
                  - ready
                  type: object
                type: array
              conditions:
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              copy:
                description: Copy is set while a migration copies data, and after
                  the copy has failed.
                properties:
                  attempt:
                    description: Attempt is the value of spec.copyAttempt that started
                      the copy.
                    format: int64
                    type: integer
                  cluster:
                    description: Cluster names the CloudNativePG Cluster whose image
                      provides pg_dump.
                    type: string
                  id:
                    description: ID identifies this attempt in the names of its Jobs.
                    type: string
                  message:
                    description: Message is the cause of a failure.
                    type: string
                  phase:
                    description: Phase is Checking, Stopping, Copying, Switching or
                      Failed.
                    type: string
                  since:
                    description: Since is when the phase began.
                    format: date-time
                    type: string
                  sourceRevision:
                    description: SourceRevision is the revision of the connection
                      Secret that leads to the old datastore.
                    type: string
                  target:
                    description: Target is the datastore that receives the data.
                    properties:
                      mode:
                        description: Mode selects who owns a datastore.
                        enum:
                        - managed
                        - adopt
                        - external
                        type: string
                      ref:
                        description: Ref is the third-party operator's custom resource,
                          the Helm release or the external Secret, as KIND/NAME.
                        type: string
                      type:
                        type: string
                    type: object
                required:
                - cluster
                - id
                - phase
                - since
                - sourceRevision
                - target
                type: object
              dataLossID:
                description: DataLossID is the value of spec.acceptDataLoss with which
                  a held service continues.
                type: string
              databaseName:
                description: DatabaseName is the database at that address, if the
                  datastore has databases.
                type: string
              datastore:
                description: Datastore is the datastore that the spec selects.
                properties:
                  chartVersion:
                    description: ChartVersion is set if the datastore is a Helm release.
                    type: string
                  database:
                    description: Database describes a managed PostgreSQL database
                      when it was last ready, and DatabaseUID is the UID of its Cluster.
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
                        description: Image is set if managed.overrides selects the
                          image.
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
                        description: ProviderLocale is the locale of that provider,
                          such as de-DE.
                        type: string
                      systemID:
                        description: SystemID is the server's system identifier, which
                          a restore preserves.
                        type: string
                    required:
                    - name
                    - owner
                    type: object
                  databaseUID:
                    type: string
                  disconnectedReplica:
                    description: DisconnectedReplica is a running replica of a managed
                      PostgreSQL that does not stream from its ready primary.
                    properties:
                      name:
                        description: Name is that of the instance's pod.
                        type: string
                      since:
                        description: Since is when zae first found it disconnected.
                        format: date-time
                        type: string
                    required:
                    - name
                    - since
                    type: object
                  lostAt:
                    description: LostAt is when zae found that the published datastore
                      no longer exists.
                    format: date-time
                    type: string
                  mode:
                    description: Mode selects who owns a datastore.
                    enum:
                    - managed
                    - adopt
                    - external
                    type: string
                  objectUID:
                    type: string
                  provenance:
                    description: Provenance is owned, adopted or external.
                    type: string
                  ref:
                    description: Ref is the third-party operator's custom resource,
                      the Helm release or the external Secret, as KIND/NAME.
                    type: string
                  replication:
                    description: Replication records which instances of a managed
                      PostgreSQL have its latest writes.
                    properties:
                      formerPrimaries:
                        description: FormerPrimaries were replaced by a replica that
                          was not known to stream, and have not streamed since.
                        items:
                          description: FormerPrimary is a PostgreSQL instance whose
                            volume may have writes that the current primary lacks.
                          properties:
                            name:
                              description: Name is that of the instance's pod and
                                PVC.
                              type: string
                            overdue:
                              description: Overdue is set once it has not streamed
                                for a minute.
                              type: boolean
                            pvcUID:
                              description: PVCUID identifies the PVC, because instance
                                names are reused.
                              type: string
                            since:
                              description: Since is when zae found it replaced.
                              format: date-time
                              type: string
                          required:
                          - name
                          - pvcUID
                          - since
                          type: object
                        type: array
                      primary:
                        description: Primary is the name of the primary instance.
                        type: string
                      streaming:
                        description: Streaming lists the replicas that streamed from
                          that primary when it last answered.
                        items:
                          type: string
                        type: array
                    required:
                    - primary
                    type: object
                  storage:
                    description: Storage describes the existing volumes of a managed
                      datastore.
                    properties:
                      class:
                        type: string
                      expandable:
                        description: Expandable reports whether the storage class
                          allows volumes to grow.
                        type: boolean
                      size:
                        description: Size is the size that the smallest volume requests.
                        type: string
                    required:
                    - size
                    type: object
                  type:
                    type: string
                  version:
                    description: Version is the version that the datastore ran when
                      it was last ready.
                    type: string
                type: object
              message:
                description: Message is a one-line, human-readable summary.
                type: string
              observedGeneration:
                format: int64
                type: integer
              passwordRevision:
                description: |-
                  PasswordRevision is the last spec.passwordRevision that the controller has handled. The condition
                  PasswordRotated has the result.
                format: int64
                type: integer
              phase:
                description: Phase summarizes the conditions of a service. It is empty
                  before the first reconcile.
                type: string
              restore:
                description: RestoreStatus records the restore that a service was
                  created with.
                properties:
                  archive:
                    type: string
                  completedAt:
                    format: date-time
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
                        description: Image is set if managed.overrides selects the
                          image.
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
                        description: ProviderLocale is the locale of that provider,
                          such as de-DE.
                        type: string
                      systemID:
                        description: SystemID is the server's system identifier, which
                          a restore preserves.
                        type: string
                    required:
                    - name
                    - owner
                    type: object
                  end:
                    description: End is the end of the archive, which a restore of
                      the latest state must reach.
                    properties:
                      backup:
                        description: Backup is the ID of a base backup that precedes
                          the record.
                        type: string
                      lsn:
                        type: string
                      timeline:
                        format: int64
                        type: integer
                    required:
                    - backup
                    - lsn
                    - timeline
                    type: object
                  reached:
                    description: Reached is the requested time, or else the time of
                      the last restored commit or base backup. It is empty if it is
                      unknown.
                    type: string
                  storage:
                    type: string
                  time:
                    type: string
                  version:
                    description: Version, Storage and Database describe the source,
                      as far as the archive records it.
                    type: string
                required:
                - archive
                type: object
              takeBackPending:
                description: |-
                  TakeBackPending is true until the service has been Ready on the data that it took back. Until then, deleting the
                  resource keeps that data again, unless the deletion is confirmed.
                type: boolean
              takenBack:
                description: TakenBack is true if the service has taken over the datastore
                  and consumers of a pruned service of the same name.
                type: boolean
              temporary:
                description: Temporary is Claimed once the addon in spec.temporaryAddon
                  exists, and Released if the service no longer depends on it.
                enum:
                - Claimed
                - Released
                type: string
              usedBy:
                description: UsedBy lists the addons and services that block deletion,
                  such as addon/notes or gateway/llm.
                items:
                  type: string
                type: array
            type: object
        type: object
        x-kubernetes-validations:
        - message: the name must be a DNS label of at most 40 characters that starts
            with a letter
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
