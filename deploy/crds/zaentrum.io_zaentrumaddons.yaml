---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zaentrumaddons.zaentrum.io
spec:
  group: zaentrum.io
  names:
    kind: ZaentrumAddon
    listKind: ZaentrumAddonList
    plural: zaentrumaddons
    shortNames:
    - zaddon
    singular: zaentrumaddon
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .spec.chart.ref
      name: Chart
      type: string
    - jsonPath: .status.plan.chart.version
      name: Version
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.lastAppliedChart.version
      name: Deployed
      type: string
    - jsonPath: .spec.suspend
      name: Suspended
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: ZaentrumAddon installs a Helm chart as an addon.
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
            description: ZaentrumAddonSpec is the desired state of an addon.
            properties:
              chart:
                description: Chart is the chart to install.
                properties:
                  digest:
                    description: Digest is sha256:… and, when set, must match the
                      fetched archive.
                    pattern: ^(sha256:[a-f0-9]{64})?$
                    type: string
                  ref:
                    description: Ref is oci://registry/path/chart, without a tag or
                      digest, or an https:// link to a chart archive.
                    maxLength: 2048
                    minLength: 1
                    pattern: ^(oci|https)://[^\s]+$
                    type: string
                  version:
                    description: |-
                      Version is the tag, required for an oci:// chart. It is ignored for an https:// archive, whose URL determines the
                      version.
                    maxLength: 128
                    pattern: ^([A-Za-z0-9_][A-Za-z0-9._+-]*)?$
                    type: string
                required:
                - ref
                type: object
                x-kubernetes-validations:
                - message: version is required for an oci:// chart
                  rule: '!self.ref.startsWith(''oci://'') || (has(self.version) &&
                    self.version != "")'
                - message: ref must not include a digest; set digest instead
                  rule: '!self.ref.startsWith(''oci://'') || !self.ref.substring(6).contains(''@'')'
                - message: ref must not include a tag; set version instead
                  rule: '!self.ref.startsWith(''oci://'') || !self.ref.substring(self.ref.lastIndexOf(''/'')).contains('':'')'
              revisionHistoryLimit:
                description: RevisionHistoryLimit is the number of revisions to keep
                  for rollback, 10 by default.
                format: int32
                maximum: 50
                minimum: 2
                type: integer
              route:
                description: |-
                  Route is how users and other pods reach the addon. Without it, an isolated addon keeps its route, a new addon takes
                  that of its kept data, and any other is served as in the mode Shared. It is not part of a revision, so a rollback
                  leaves it unchanged.
                properties:
                  access:
                    description: |-
                      Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                      omitted, deployed roles stay in force.
                    enum:
                    - SignedIn
                    - Roles
                    - Public
                    type: string
                  clients:
                    description: |-
                      Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                      no user to zae. The tokens of zae's clients never do.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  groups:
                    description: |-
                      Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                      not limit who may use the addon, so Access must be set when Groups is first set.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  mode:
                    description: Mode is Isolated for a host of its own behind zae's
                      sign-in, or Shared for a path on the portal's origin.
                    enum:
                    - Isolated
                    - Shared
                    type: string
                  oidcCallbacks:
                    description: |-
                      OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                      URI with a native application's own scheme.
                    items:
                      maxLength: 256
                      pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  passThrough:
                    description: |-
                      PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                      identity from zae.
                    type: boolean
                  passwords:
                    description: Passwords lets admitted users create passwords for
                      clients that cannot follow a browser's sign-in, such as Git.
                    type: boolean
                  peers:
                    description: |-
                      Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                      sign-in and can claim to be any user.
                    items:
                      description: Peer selects pods that may connect to an isolated
                        addon.
                      properties:
                        namespace:
                          description: Namespace defaults to the addon's.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        podLabels:
                          additionalProperties:
                            type: string
                          description: PodLabels selects pods in the namespace. Without
                            it, all of them may connect.
                          maxProperties: 16
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set namespace, podLabels or both
                        rule: has(self.__namespace__) || (has(self.podLabels) && size(self.podLabels)
                          > 0)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  publicPaths:
                    description: PublicPaths need no sign-in, and neither do the paths
                      below them. Use them for the application's own API clients.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: |-
                      Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                      guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  signInPaths:
                    description: SignInPaths and the paths below them need a sign-in,
                      even if Access or PublicPaths make them public.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  userHeader:
                    description: UserHeader also carries the user's name, for an application
                      that cannot read Remote-User. Clients cannot set it.
                    pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: the access Roles requires roles
                  rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                    && size(self.roles) > 0)'
                - message: roles require the access Roles, or the access Public with
                    signInPaths
                  rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                    && (self.access == ''Roles'' || (self.access == ''Public'' &&
                    has(self.signInPaths) && size(self.signInPaths) > 0)))'
                - message: passwords require the mode Isolated
                  rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                - message: access, publicPaths and peers require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                    || has(self.peers))
                - message: oidcCallbacks and passThrough require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) || has(self.passThrough))
                - message: signInPaths, userHeader, groups and clients require the
                    mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.signInPaths) || has(self.userHeader)
                    || has(self.groups) || has(self.clients))
              suspend:
                description: Suspend makes the operator compute and report the plan
                  without applying or pruning anything.
                type: boolean
              temporary:
                description: |-
                  Temporary marks an addon that is not backed up, and whose deletion, even by a prune, deletes its data and the
                  services that name it in spec.temporaryAddon. Only a new addon without kept data can be temporary.
                type: boolean
              values:
                description: 'Values are the non-secret values: a JSON object.'
                type: object
                x-kubernetes-preserve-unknown-fields: true
              valuesFrom:
                description: ValuesFrom are values from Secrets or ConfigMaps of the
                  addon, applied in order.
                items:
                  description: |-
                    ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
                    and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
                  properties:
                    kind:
                      description: ValuesSourceKind is the kind of object a ValuesSource
                        reads.
                      enum:
                      - Secret
                      - ConfigMap
                      type: string
                    name:
                      maxLength: 253
                      minLength: 1
                      type: string
                    optional:
                      description: Optional tolerates a missing object or key.
                      type: boolean
                    targetPath:
                      description: |-
                        TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
                        being parsed as a values document.
                      maxLength: 1024
                      type: string
                    valuesKey:
                      description: |-
                        ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
                        unless TargetPath is set.
                      maxLength: 253
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
            required:
            - chart
            type: object
            x-kubernetes-validations:
            - message: temporary can only be set when the addon is created, and cannot
                be changed
              rule: (has(self.temporary) && self.temporary) == (has(oldSelf.temporary)
                && oldSelf.temporary)
          status:
            default:
              observedGeneration: 0
            description: Status has a default so that kstatus does not report a new
              addon as current before its first reconcile.
            properties:
              backups:
                description: Backups is set if the installation has a backup repository.
                properties:
                  beforeUpgrade:
                    description: BeforeUpgrade is the backup from before the last
                      upgrade.
                    properties:
                      addon:
                        type: string
                      addonUID:
                        description: AddonUID distinguishes addons that had the same
                          name.
                        type: string
                      appVersion:
                        description: AppVersion is the application's version in that
                          revision. Older backups have none.
                        type: string
                      beforeLoss:
                        description: |-
                          BeforeLoss is set if one of its databases had lost its data, and had not been restored since. It is the ID of the last
                          backup before that loss.
                        type: string
                      bytes:
                        description: Bytes is the size of the files and dumps, before
                          compression and deduplication.
                        format: int64
                        type: integer
                      candidate:
                        description: Candidate is true in a list if a restore that
                          names no backup could mean this one.
                        type: boolean
                      cause:
                        description: BackupCause is why a backup was taken.
                        enum:
                        - Request
                        - Schedule
                        - Upgrade
                        - Downgrade
                        - Restore
                        type: string
                      data:
                        description: Data lists the PVCs and databases in the backup,
                          such as pvc/files and postgres/notes.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      extensions:
                        description: Extensions lists the PostgreSQL extensions of
                          its databases.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      foreign:
                        description: Foreign is true if another installation took
                          the backup.
                        type: boolean
                      healthy:
                        description: |-
                          Healthy is whether the addon's workloads were healthy when the backup began. It is unset in older backups, and if the
                          addon was starting.
                        type: boolean
                      id:
                        type: string
                      installation:
                        description: Installation is the start of the UID of the namespace
                          in which the backup was taken. Older backups have none.
                        type: string
                      leftOut:
                        description: LeftOut lists what the addon used and the backup
                          does not hold, such as redis/cache.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      live:
                        description: Live is true if the addon was not stopped.
                        type: boolean
                      removed:
                        description: Removed is true if that addon has been removed
                          since.
                        type: boolean
                      restoredFrom:
                        description: RestoredFrom is the ID of the backup of another
                          origin that this addon was restored from.
                        type: string
                      revision:
                        format: int64
                        type: integer
                      sequence:
                        description: Sequence orders the backups of one addon even
                          if the clock was wrong. Older backups have none.
                        format: int64
                        type: integer
                      time:
                        format: date-time
                        type: string
                      trialFailedAt:
                        description: TrialFailedAt is set instead if its last trial
                          restore failed.
                        format: date-time
                        type: string
                      verifiedAt:
                        description: VerifiedAt is when the backup last passed a trial
                          restore in this installation.
                        format: date-time
                        type: string
                      version:
                        description: Version and Revision are the chart version and
                          the revision that were deployed.
                        type: string
                    required:
                    - addon
                    - id
                    - time
                    type: object
                  databases:
                    description: Databases is the usage of the addon's databases at
                      their last backup.
                    items:
                      description: DatabaseUsage describes the size of a bound database.
                      properties:
                        measuredAt:
                          format: date-time
                          type: string
                        service:
                          description: Service is named as in Backup.Data.
                          type: string
                        usedBytes:
                          description: UsedBytes includes the indexes, but not the
                            server's write-ahead log or its other databases.
                          format: int64
                          type: integer
                        volumeBytes:
                          description: VolumeBytes is the size of the server's volume,
                            if zae knows it.
                          format: int64
                          type: integer
                      required:
                      - measuredAt
                      - service
                      - usedBytes
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  dueAt:
                    description: DueAt is the first scheduled time that no complete
                      backup has followed.
                    format: date-time
                    type: string
                  error:
                    type: string
                  failedAt:
                    description: FailedAt and Error are set if a backup has failed
                      since the last complete one.
                    format: date-time
                    type: string
                  failure:
                    description: Failure describes those failures, unless an earlier
                      release recorded them.
                    properties:
                      attempts:
                        format: int32
                        type: integer
                      reason:
                        description: Reason is that of the last failed task, such
                          as WrongPassword.
                        type: string
                      retryAt:
                        description: RetryAt is when the operator tries again. Without
                          it, the work waits for its next scheduled time.
                        format: date-time
                        type: string
                      since:
                        description: Since is the time of the first one.
                        format: date-time
                        type: string
                      transient:
                        description: Transient is true while the cause may be a short
                          outage, which needs no admin.
                        type: boolean
                    required:
                    - attempts
                    - reason
                    - since
                    type: object
                  last:
                    description: Last is the last complete backup.
                    properties:
                      addon:
                        type: string
                      addonUID:
                        description: AddonUID distinguishes addons that had the same
                          name.
                        type: string
                      appVersion:
                        description: AppVersion is the application's version in that
                          revision. Older backups have none.
                        type: string
                      beforeLoss:
                        description: |-
                          BeforeLoss is set if one of its databases had lost its data, and had not been restored since. It is the ID of the last
                          backup before that loss.
                        type: string
                      bytes:
                        description: Bytes is the size of the files and dumps, before
                          compression and deduplication.
                        format: int64
                        type: integer
                      candidate:
                        description: Candidate is true in a list if a restore that
                          names no backup could mean this one.
                        type: boolean
                      cause:
                        description: BackupCause is why a backup was taken.
                        enum:
                        - Request
                        - Schedule
                        - Upgrade
                        - Downgrade
                        - Restore
                        type: string
                      data:
                        description: Data lists the PVCs and databases in the backup,
                          such as pvc/files and postgres/notes.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      extensions:
                        description: Extensions lists the PostgreSQL extensions of
                          its databases.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      foreign:
                        description: Foreign is true if another installation took
                          the backup.
                        type: boolean
                      healthy:
                        description: |-
                          Healthy is whether the addon's workloads were healthy when the backup began. It is unset in older backups, and if the
                          addon was starting.
                        type: boolean
                      id:
                        type: string
                      installation:
                        description: Installation is the start of the UID of the namespace
                          in which the backup was taken. Older backups have none.
                        type: string
                      leftOut:
                        description: LeftOut lists what the addon used and the backup
                          does not hold, such as redis/cache.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      live:
                        description: Live is true if the addon was not stopped.
                        type: boolean
                      removed:
                        description: Removed is true if that addon has been removed
                          since.
                        type: boolean
                      restoredFrom:
                        description: RestoredFrom is the ID of the backup of another
                          origin that this addon was restored from.
                        type: string
                      revision:
                        format: int64
                        type: integer
                      sequence:
                        description: Sequence orders the backups of one addon even
                          if the clock was wrong. Older backups have none.
                        format: int64
                        type: integer
                      time:
                        format: date-time
                        type: string
                      trialFailedAt:
                        description: TrialFailedAt is set instead if its last trial
                          restore failed.
                        format: date-time
                        type: string
                      verifiedAt:
                        description: VerifiedAt is when the backup last passed a trial
                          restore in this installation.
                        format: date-time
                        type: string
                      version:
                        description: Version and Revision are the chart version and
                          the revision that were deployed.
                        type: string
                    required:
                    - addon
                    - id
                    - time
                    type: object
                  lostDataRestored:
                    description: LostDataRestored is true if Last lacks the data that
                      a database lost, and a later restore has brought that data back.
                    type: boolean
                  missing:
                    description: |-
                      Missing lists the IDs of backups that this status named and that have vanished from the repository, and MissingAt is
                      when that was first found. Both stay until an admin accepts the loss.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  missingAt:
                    format: date-time
                    type: string
                  predecessor:
                    description: Predecessor is the newest known backup of an earlier
                      addon with this name. It is set only while Last is not.
                    properties:
                      id:
                        type: string
                      time:
                        format: date-time
                        type: string
                    required:
                    - id
                    - time
                    type: object
                  repository:
                    description: Repository is the same for all addons of a namespace.
                    properties:
                      checkFailure:
                        description: CheckFailure is set while checks cannot run.
                        properties:
                          attempts:
                            format: int32
                            type: integer
                          reason:
                            description: Reason is that of the last failed task, such
                              as WrongPassword.
                            type: string
                          retryAt:
                            description: RetryAt is when the operator tries again.
                              Without it, the work waits for its next scheduled time.
                            format: date-time
                            type: string
                          since:
                            description: Since is the time of the first one.
                            format: date-time
                            type: string
                          transient:
                            description: Transient is true while the cause may be
                              a short outage, which needs no admin.
                            type: boolean
                        required:
                        - attempts
                        - reason
                        - since
                        type: object
                      checkedAt:
                        description: CheckedAt is when the last check ended, whatever
                          its result.
                        format: date-time
                        type: string
                      damagedAt:
                        description: DamagedAt is when a task found damage. Only a
                          check that reads all data clears it.
                        format: date-time
                        type: string
                      error:
                        description: Error describes the damage, or else why the last
                          check could not run.
                        type: string
                      lostAt:
                        description: |-
                          LostAt is when the repository was found to be missing, or replaced by another at the same address. It stays until the
                          repository returns or an admin accepts the loss.
                        format: date-time
                        type: string
                      secretMissingAt:
                        description: SecretMissingAt is when the repository's Secret,
                          or the password in it, was found to be missing.
                        format: date-time
                        type: string
                      syncError:
                        type: string
                      syncFailure:
                        description: SyncFailure and SyncError are set while changes
                          to the users, the installation's values or the removals
                          are not saved.
                        properties:
                          attempts:
                            format: int32
                            type: integer
                          reason:
                            description: Reason is that of the last failed task, such
                              as WrongPassword.
                            type: string
                          retryAt:
                            description: RetryAt is when the operator tries again.
                              Without it, the work waits for its next scheduled time.
                            format: date-time
                            type: string
                          since:
                            description: Since is the time of the first one.
                            format: date-time
                            type: string
                          transient:
                            description: Transient is true while the cause may be
                              a short outage, which needs no admin.
                            type: boolean
                        required:
                        - attempts
                        - reason
                        - since
                        type: object
                      unappliedValues:
                        description: UnappliedValues is the ID of a lost installation
                          whose values a restore has recovered, until they are applied.
                        type: string
                    type: object
                  restoredFrom:
                    description: RestoredFrom is the ID of the last backup of another
                      origin that the addon was restored from.
                    type: string
                  retainedDatabases:
                    description: RetainedDatabases were replaced by a restore, and
                      stay until an admin deletes them.
                    items:
                      description: RetainedDatabase is a replaced database that no
                        backup is known to hold.
                      properties:
                        name:
                          description: Name is the database's name on that service's
                            server.
                          type: string
                        service:
                          description: Service is named as in Backup.Data.
                          type: string
                        since:
                          format: date-time
                          type: string
                      required:
                      - name
                      - service
                      - since
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  shrunkAt:
                    format: date-time
                    type: string
                  shrunkFrom:
                    description: |-
                      ShrunkFrom is an earlier backup that is more than twice as large as Last, and ShrunkAt the time of the first small one.
                      A backup that is taken a week after that clears both.
                    properties:
                      addon:
                        type: string
                      addonUID:
                        description: AddonUID distinguishes addons that had the same
                          name.
                        type: string
                      appVersion:
                        description: AppVersion is the application's version in that
                          revision. Older backups have none.
                        type: string
                      beforeLoss:
                        description: |-
                          BeforeLoss is set if one of its databases had lost its data, and had not been restored since. It is the ID of the last
                          backup before that loss.
                        type: string
                      bytes:
                        description: Bytes is the size of the files and dumps, before
                          compression and deduplication.
                        format: int64
                        type: integer
                      candidate:
                        description: Candidate is true in a list if a restore that
                          names no backup could mean this one.
                        type: boolean
                      cause:
                        description: BackupCause is why a backup was taken.
                        enum:
                        - Request
                        - Schedule
                        - Upgrade
                        - Downgrade
                        - Restore
                        type: string
                      data:
                        description: Data lists the PVCs and databases in the backup,
                          such as pvc/files and postgres/notes.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      extensions:
                        description: Extensions lists the PostgreSQL extensions of
                          its databases.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      foreign:
                        description: Foreign is true if another installation took
                          the backup.
                        type: boolean
                      healthy:
                        description: |-
                          Healthy is whether the addon's workloads were healthy when the backup began. It is unset in older backups, and if the
                          addon was starting.
                        type: boolean
                      id:
                        type: string
                      installation:
                        description: Installation is the start of the UID of the namespace
                          in which the backup was taken. Older backups have none.
                        type: string
                      leftOut:
                        description: LeftOut lists what the addon used and the backup
                          does not hold, such as redis/cache.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      live:
                        description: Live is true if the addon was not stopped.
                        type: boolean
                      removed:
                        description: Removed is true if that addon has been removed
                          since.
                        type: boolean
                      restoredFrom:
                        description: RestoredFrom is the ID of the backup of another
                          origin that this addon was restored from.
                        type: string
                      revision:
                        format: int64
                        type: integer
                      sequence:
                        description: Sequence orders the backups of one addon even
                          if the clock was wrong. Older backups have none.
                        format: int64
                        type: integer
                      time:
                        format: date-time
                        type: string
                      trialFailedAt:
                        description: TrialFailedAt is set instead if its last trial
                          restore failed.
                        format: date-time
                        type: string
                      verifiedAt:
                        description: VerifiedAt is when the backup last passed a trial
                          restore in this installation.
                        format: date-time
                        type: string
                      version:
                        description: Version and Revision are the chart version and
                          the revision that were deployed.
                        type: string
                    required:
                    - addon
                    - id
                    - time
                    type: object
                  task:
                    description: Task names the backup or restore that is in progress.
                    type: string
                  taskAction:
                    description: TaskAction and TaskPhase describe that task. TaskMessage
                      is set only in the phases Blocked and Unhealthy.
                    enum:
                    - Backup
                    - Restore
                    - List
                    - Skip
                    - Check
                    - Verify
                    - Sync
                    - Delete
                    type: string
                  taskMessage:
                    type: string
                  taskPhase:
                    description: BackupPhase is the phase of a task. It is empty before
                      the first reconcile.
                    type: string
                  trial:
                    description: Trial is the last trial restore of the addon's last
                      backup at that time.
                    properties:
                      backup:
                        description: Backup is the ID of the backup.
                        type: string
                      error:
                        type: string
                      reason:
                        description: Reason and Error are empty if the backup passed.
                        type: string
                      time:
                        format: date-time
                        type: string
                    required:
                    - backup
                    - time
                    type: object
                  volumes:
                    description: Volumes is the usage of the addon's PVCs at their
                      last backup.
                    items:
                      description: VolumeUsage describes the file system of a PVC.
                        With some storage classes, other volumes share it.
                      properties:
                        measuredAt:
                          format: date-time
                          type: string
                        name:
                          description: Name is the name of the PVC.
                          type: string
                        totalBytes:
                          description: TotalBytes excludes the blocks that only root
                            can use.
                          format: int64
                          type: integer
                        usedBytes:
                          format: int64
                          type: integer
                      required:
                      - measuredAt
                      - name
                      - totalBytes
                      - usedBytes
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-map-type: atomic
              components:
                description: Components are the applied Deployments.
                items:
                  description: Component is one applied Deployment.
                  properties:
                    cause:
                      description: Cause is Reason without its advice to read the
                        logs. It is omitted if Reason has no such advice.
                      type: string
                    code:
                      description: Code is the fixed name of a pod's problem in Reason,
                        such as CrashLoopBackOff or ImagePullBackOff.
                      type: string
                    crashes:
                      description: |-
                        Crashes is how often a crash-looping container has exited. It is reported only while a rollout has no ready pod or
                        still has old ones, and once the container has crashed while the bound services were Ready.
                      format: int32
                      type: integer
                    desired:
                      format: int32
                      type: integer
                    eviction:
                      description: Eviction is the part of Reason that describes an
                        eviction, if any.
                      type: string
                    failing:
                      description: Failing is true if Reason is a problem, such as
                        a crashing container, rather than normal rollout progress.
                      type: boolean
                    kind:
                      type: string
                    name:
                      type: string
                    ready:
                      format: int32
                      type: integer
                    reason:
                      description: Reason explains why the component is not ready.
                      type: string
                    restartDowntime:
                      description: RestartDowntime is true if a restart stops all
                        pods before a new one is ready.
                      type: boolean
                    restartedAt:
                      description: RestartedAt is the time of the last restart request
                        that was applied.
                      format: date-time
                      type: string
                    rollingOut:
                      description: RollingOut is true if Reason only reports a step
                        of a normal rollout, such as the number of updated pods.
                      type: boolean
                  required:
                  - desired
                  - kind
                  - name
                  - ready
                  type: object
                type: array
                x-kubernetes-list-type: atomic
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
              history:
                description: History lists the revisions for rollback, newest first.
                  It always includes the last healthy one.
                items:
                  description: Installation is one deployed revision of an addon.
                  properties:
                    appImage:
                      description: AppImage is that of the revision's plan.
                      type: string
                    appVersion:
                      description: AppVersion is the appVersion in Chart.yaml.
                      type: string
                    awaitsPreUpgrade:
                      description: AwaitsPreUpgrade is true if the revision's Deployments
                        were not applied, because a pre-upgrade Job has not completed.
                      type: boolean
                    changedBy:
                      description: ChangedBy is the user who installed the revision
                        through the API, or else the field manager that wrote the
                        spec.
                      type: string
                    changedSecrets:
                      description: |-
                        ChangedSecrets and UnchangedSecrets list the secret inputs that have another source than in the previous revision, by
                        whether their value differs. An input is in neither list if its previous value could not be read.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    chart:
                      description: Chart is the chart that was applied.
                      properties:
                        digest:
                          type: string
                        ref:
                          type: string
                        version:
                          type: string
                      required:
                      - ref
                      type: object
                    chartName:
                      description: ChartName is the name in Chart.yaml.
                      type: string
                    chartVersion:
                      description: ChartVersion is the version in Chart.yaml. Unlike
                        chart.version, it is also set for an https archive.
                      type: string
                    digestPinned:
                      description: DigestPinned is true if spec.chart.digest was set.
                      type: boolean
                    generation:
                      description: Generation is the addon's metadata.generation when
                        the revision was applied.
                      format: int64
                      type: integer
                    installedAt:
                      description: InstalledAt is when the revision was first applied.
                      format: date-time
                      type: string
                    keptClaims:
                      description: KeptClaims lists the PVCs that stayed larger than
                        the revision renders them, as NAME=SIZE with the rendered
                        size.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    ready:
                      description: 'Ready is true if the revision was healthy: its
                        rollout finished and its Jobs completed.'
                      type: boolean
                    renderVersion:
                      description: |-
                        RenderVersion identifies the rules by which the chart's schema and values are read. A revision keeps its rules
                        across upgrades of zae.
                      format: int32
                      type: integer
                    restoredBackup:
                      description: RestoredBackup is the ID of the backup that this
                        revision restored, if it was deployed by a restore.
                      type: string
                    revision:
                      description: Revision numbers the revisions from 1. It never
                        changes and is not reused.
                      format: int64
                      type: integer
                    rollbackTo:
                      description: RollbackTo is the revision that this one restored,
                        if it was deployed by a rollback.
                      format: int64
                      type: integer
                    route:
                      description: |-
                        Route is the last route that was deployed with this revision. A rollback compares it with the current route, but does
                        not restore it. It is omitted if an earlier release recorded the revision.
                      properties:
                        access:
                          description: |-
                            Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                            omitted, deployed roles stay in force.
                          enum:
                          - SignedIn
                          - Roles
                          - Public
                          type: string
                        clients:
                          description: |-
                            Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                            no user to zae. The tokens of zae's clients never do.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        groups:
                          description: |-
                            Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                            not limit who may use the addon, so Access must be set when Groups is first set.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        mode:
                          description: Mode is Isolated for a host of its own behind
                            zae's sign-in, or Shared for a path on the portal's origin.
                          enum:
                          - Isolated
                          - Shared
                          type: string
                        oidcCallbacks:
                          description: |-
                            OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                            URI with a native application's own scheme.
                          items:
                            maxLength: 256
                            pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        passThrough:
                          description: |-
                            PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                            identity from zae.
                          type: boolean
                        passwords:
                          description: Passwords lets admitted users create passwords
                            for clients that cannot follow a browser's sign-in, such
                            as Git.
                          type: boolean
                        peers:
                          description: |-
                            Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                            sign-in and can claim to be any user.
                          items:
                            description: Peer selects pods that may connect to an
                              isolated addon.
                            properties:
                              namespace:
                                description: Namespace defaults to the addon's.
                                maxLength: 63
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                              podLabels:
                                additionalProperties:
                                  type: string
                                description: PodLabels selects pods in the namespace.
                                  Without it, all of them may connect.
                                maxProperties: 16
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: set namespace, podLabels or both
                              rule: has(self.__namespace__) || (has(self.podLabels)
                                && size(self.podLabels) > 0)
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: atomic
                        publicPaths:
                          description: PublicPaths need no sign-in, and neither do
                            the paths below them. Use them for the application's own
                            API clients.
                          items:
                            maxLength: 256
                            pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        roles:
                          description: |-
                            Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                            guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        signInPaths:
                          description: SignInPaths and the paths below them need a
                            sign-in, even if Access or PublicPaths make them public.
                          items:
                            maxLength: 256
                            pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        userHeader:
                          description: UserHeader also carries the user's name, for
                            an application that cannot read Remote-User. Clients cannot
                            set it.
                          pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                          type: string
                      required:
                      - mode
                      type: object
                      x-kubernetes-validations:
                      - message: the access Roles requires roles
                        rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                          && size(self.roles) > 0)'
                      - message: roles require the access Roles, or the access Public
                          with signInPaths
                        rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                          && (self.access == ''Roles'' || (self.access == ''Public''
                          && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                      - message: passwords require the mode Isolated
                        rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                      - message: access, publicPaths and peers require the mode Isolated
                        rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                          || has(self.peers))
                      - message: oidcCallbacks and passThrough require the mode Isolated
                        rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks)
                          || has(self.passThrough))
                      - message: signInPaths, userHeader, groups and clients require
                          the mode Isolated
                        rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                          has(self.userHeader) || has(self.groups) || has(self.clients))
                    sources:
                      description: Sources tracks the content of the objects in ValuesFrom.
                      items:
                        description: RevisionSource is a Secret or ConfigMap that
                          a revision read values from.
                        properties:
                          digest:
                            description: |-
                              Digest identifies the content that the revision last read. It is empty if the object did not exist. For a Secret
                              it is a keyed hash, which cannot be used to test a guessed value.
                            type: string
                          kind:
                            description: ValuesSourceKind is the kind of object a
                              ValuesSource reads.
                            enum:
                            - Secret
                            - ConfigMap
                            type: string
                          name:
                            type: string
                          state:
                            description: State is set if the object no longer has
                              that content.
                            enum:
                            - Changed
                            - Deleted
                            type: string
                        required:
                        - kind
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    unchangedSecrets:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    upgradeHooks:
                      description: UpgradeHooks is true if the hook Jobs of a wrapped
                        chart are rendered as for an upgrade.
                      type: boolean
                    userHeader:
                      description: UserHeader is the header in which the chart expects
                        the user's name, from its annotation zaentrum.io/user-header.
                      type: string
                    values:
                      description: Values are the spec.values of this revision.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    valuesConfigMaps:
                      description: ValuesConfigMaps names the ConfigMaps that hold
                        the compressed values, in order.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    valuesDigest:
                      description: ValuesDigest identifies values that are left out.
                      type: string
                    valuesFrom:
                      description: ValuesFrom is the spec.valuesFrom of this revision.
                        It holds references only, never secret data.
                      items:
                        description: |-
                          ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
                          and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
                        properties:
                          kind:
                            description: ValuesSourceKind is the kind of object a
                              ValuesSource reads.
                            enum:
                            - Secret
                            - ConfigMap
                            type: string
                          name:
                            maxLength: 253
                            minLength: 1
                            type: string
                          optional:
                            description: Optional tolerates a missing object or key.
                            type: boolean
                          targetPath:
                            description: |-
                              TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
                              being parsed as a values document.
                            maxLength: 1024
                            type: string
                          valuesKey:
                            description: |-
                              ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
                              unless TargetPath is set.
                            maxLength: 253
                            type: string
                        required:
                        - kind
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    valuesLeftOut:
                      description: |-
                        ValuesLeftOut is true if Values omits the values. Large values are in ValuesConfigMaps instead, and values that
                        contain a secret are not recorded.
                      type: boolean
                  required:
                  - chart
                  - installedAt
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              jobs:
                description: |-
                  Jobs lists the last run of each Job, sorted by name. A finished Job stays listed after it is deleted, and does
                  not run again until it changes.
                items:
                  description: JobRun is the last run of one applied Job.
                  properties:
                    deleted:
                      description: Deleted is true if the Job was deleted after it
                        finished.
                      type: boolean
                    finishTime:
                      description: FinishTime is when the Job completed or failed.
                      format: date-time
                      type: string
                    lastExit:
                      description: LastExit is how the container of a crash-looping
                        Job exited last.
                      type: string
                    name:
                      type: string
                    reason:
                      description: Reason explains why the Job failed or cannot run.
                      type: string
                    rerunAt:
                      description: RerunAt is the time of the last rerun request that
                        was applied.
                      format: date-time
                      type: string
                    run:
                      description: Run is a digest of the Job's inputs. The Job runs
                        again when the digest changes.
                      type: string
                    startTime:
                      description: StartTime is when the Job was created.
                      format: date-time
                      type: string
                    state:
                      description: JobState is the state of a Job.
                      enum:
                      - Waiting
                      - Running
                      - Suspended
                      - Complete
                      - Failed
                      type: string
                  required:
                  - name
                  - state
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              keptVolumeClaims:
                description: |-
                  KeptVolumeClaims are the sorted names of the PVCs that are kept data of the addon's name. The addon does not own
                  them, so they outlive it. A revision that renders one takes it back.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              lastAppliedChart:
                description: LastAppliedChart is the deployed chart.
                properties:
                  digest:
                    type: string
                  ref:
                    type: string
                  version:
                    type: string
                required:
                - ref
                type: object
              message:
                description: Message is a one-line, human-readable summary.
                type: string
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation the status was written for. The plan is current when this field equals
                  metadata.generation.
                format: int64
                type: integer
              pendingPrune:
                description: |-
                  PendingPrune lists the objects that the chart no longer renders, PVCs first. They are deleted once the deployed
                  revision is healthy; until then a rollback finds them intact. A PVC stays in this list instead, unless a confirmed
                  plan deletes it, a failed atomic install created it and never used it, or the annotation zaentrum.io/keep-data is "false".
                items:
                  description: ObjectRef names an object in the addon's namespace.
                  properties:
                    kind:
                      type: string
                    name:
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              phase:
                description: Phase is the lifecycle phase of an addon. It is empty
                  before the first reconcile.
                type: string
              plan:
                description: Plan describes what applying the spec would change, and
                  any errors that block it.
                properties:
                  adopt:
                    description: |-
                      Adopt is the value of the zaentrum.io/adopt annotation that this plan was computed with. Clients wait until it
                      matches the annotation, because changing an annotation does not change the generation.
                    type: string
                  appImage:
                    description: AppImage is the rendered image that the chart's inputs
                      image.repository and image.tag select, if it has them.
                    type: string
                  changes:
                    description: Changes are the differences from the deployed objects.
                    properties:
                      added:
                        description: Added lists the new objects, each as {kind, name}
                          or as the string "Kind/name".
                        x-kubernetes-preserve-unknown-fields: true
                      adopted:
                        description: Adopted are the existing, ownerless objects that
                          applying the plan takes over.
                        items:
                          description: ObjectRef names an object in the addon's namespace.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      images:
                        description: 'Images lists the replaced images, each as {kind,
                          name, container, from, to} or as "Kind/name: old → new".'
                        x-kubernetes-preserve-unknown-fields: true
                      modified:
                        description: |-
                          Modified lists the existing objects that would be updated. If its pod template changes, a Deployment rolls out
                          and a Job runs again.
                        items:
                          description: ModifiedObject is an existing object that would
                            be updated.
                          properties:
                            fields:
                              description: |-
                                Fields are the paths of the fields that would change, sorted, such as
                                spec.template.spec.containers[worker].image; never their values. For a Secret they are names of keys.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            kind:
                              type: string
                            name:
                              type: string
                            omitted:
                              description: Omitted is the number of fields that are
                                not listed. If it is set, the last entry of fields
                                is a note about them.
                              format: int32
                              type: integer
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      removed:
                        description: Removed lists the objects to delete, in the same
                          form as Added.
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                  chart:
                    description: PlanChart is the fetched chart.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      appVersion:
                        description: AppVersion is the appVersion in Chart.yaml.
                        type: string
                      description:
                        type: string
                      digest:
                        description: Digest is sha256:… of the chart archive's bytes.
                        type: string
                      name:
                        type: string
                      requested:
                        description: |-
                          Requested is spec.chart at the time of the plan. It lets the operator apply the planned content even if the tag
                          has moved since.
                        properties:
                          digest:
                            type: string
                          ref:
                            type: string
                          version:
                            type: string
                        required:
                        - ref
                        type: object
                      signature:
                        description: Signature is the result of verifying the archive.
                          It is omitted unless a rule of the trust policy covers the
                          chart.
                        properties:
                          enforced:
                            description: Enforced is true if the policy refuses new
                              archives from this location unless they are verified.
                            type: boolean
                          issuer:
                            description: Issuer is the OpenID issuer of a keyless
                              signer.
                            type: string
                          message:
                            description: Message explains why the archive is not verified.
                            type: string
                          method:
                            description: Method is cosign-key, keyless or provenance.
                              It is set if the archive is verified.
                            type: string
                          signer:
                            description: Signer is the key's name in the policy, the
                              certificate's identity or the OpenPGP user ID.
                            type: string
                          verified:
                            description: Verified is true if a signer that the policy
                              trusts has signed the archive.
                            type: boolean
                        required:
                        - verified
                        type: object
                      stale:
                        description: Stale is true if the registry could not be queried
                          and a cached archive was used.
                        type: boolean
                      version:
                        type: string
                    type: object
                  comparison:
                    description: |-
                      Comparison compares the planned chart with the deployed one. It is set only while a change of chart waits to be
                      applied. A plan without it is not known to be harmless.
                    properties:
                      differences:
                        description: Differences lists what changes. Those that need
                          review come first, the most serious at the top.
                        items:
                          description: Difference is one finding of a Comparison.
                            It never contains a secret value.
                          properties:
                            from:
                              description: From is the deployed value. It is set only
                                for identifiers, such as an image or a mount path.
                              type: string
                            harmless:
                              description: Harmless is true if this kind of change
                                may be installed without review.
                              type: boolean
                            id:
                              description: ID is the stable identifier of the kind
                                of change, such as mount-changed.
                              type: string
                            message:
                              description: Message describes the difference in one
                                line, including its object.
                              type: string
                            object:
                              description: Object is the object that changes. The
                                chart and its inputs have kind Chart and no name.
                              properties:
                                kind:
                                  type: string
                                name:
                                  type: string
                              required:
                              - kind
                              - name
                              type: object
                            path:
                              description: Path is the object's field, or the dotted
                                path of an input.
                              type: string
                            to:
                              description: To is the planned value, in the same form
                                as From.
                              type: string
                          required:
                          - id
                          - message
                          - object
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      harmless:
                        description: Harmless is true if every difference is known
                          to be harmless, including those that are omitted.
                        type: boolean
                      omitted:
                        description: Omitted is the number of differences that are
                          not listed.
                        format: int32
                        type: integer
                    required:
                    - harmless
                    type: object
                  deletesData:
                    description: DeletesData lists the objects in changes.removed
                      that hold data. They are deleted once the new revision is healthy.
                    items:
                      description: ObjectRef names an object in the addon's namespace.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  details:
                    description: Details has IDs and fields for the entries of valuesErrors,
                      violations, warnings and effects that programs act on.
                    items:
                      description: PlanDetail describes one of a plan's messages for
                        programs, which must not depend on its wording.
                      properties:
                        digest:
                          description: Digest is the digest of a chart archive.
                          type: string
                        from:
                          description: From and To describe a setting before and after
                            the change. Each is omitted if the setting is off.
                          type: string
                        id:
                          description: ID is the stable identifier of the kind of
                            message, such as value-required. More may be added.
                          type: string
                        index:
                          description: Index is the message's position in that list.
                          format: int32
                          type: integer
                        keyword:
                          description: Keyword is the schema keyword that a value
                            violates. So far, it is set only for pattern.
                          type: string
                        list:
                          description: List is the field of the plan that has the
                            message.
                          type: string
                        object:
                          description: Object is the object that the message is about.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        owner:
                          description: Owner is the other addon that controls the
                            object.
                          type: string
                        path:
                          description: Path is the dotted path of a value, or of a
                            field in the spec.
                          type: string
                        rule:
                          description: Rule is the ID of a guardrail.
                          type: string
                        text:
                          description: Text is the message without its object and
                            path. It is omitted if the message has neither.
                          type: string
                        to:
                          type: string
                        unchanged:
                          description: Unchanged marks a warning that the deployed
                            revision has too.
                          type: boolean
                      required:
                      - id
                      - index
                      - list
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  effects:
                    description: |-
                      Effects describe what applying the plan does besides changing objects. Deleted data and wider access come first,
                      followed by such effects as addresses that stop working, Jobs that run again and pods that restart.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  findings:
                    description: |-
                      Findings are the guardrail violations and warnings with their rule IDs, in the order of Violations and Warnings.
                      Rejections by the Kubernetes API server are not included.
                    items:
                      description: Finding is one guardrail violation or warning.
                      properties:
                        id:
                          description: ID is the stable identifier of the rule.
                          type: string
                        level:
                          description: FindingLevel is the severity of a finding.
                          enum:
                          - refuse
                          - warn
                          type: string
                        object:
                          description: Object is the offending object. The chart itself
                            has kind Chart and no name.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        path:
                          description: Path is the field, such as spec.template.spec.volumes[1];
                            empty for the object as a whole.
                          type: string
                        title:
                          description: Title is a short description of the rule.
                          type: string
                      required:
                      - id
                      - level
                      - object
                      - title
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  ignoredKeys:
                    description: IgnoredKeys are the paths of up to ten keys or target
                      paths that seem to be mistyped, and do not affect the rendered
                      objects.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  inputs:
                    description: Inputs lists the source of each input's value, in
                      schema order.
                    items:
                      description: PlanInput describes the source and the chart default
                        of an input.
                      properties:
                        chartValue:
                          description: |-
                            ChartValue is the input's default in values.yaml (not in the schema), encoded as JSON. It is omitted if it is
                            large or contains a secret, and for secret and generated inputs.
                          type: string
                        path:
                          description: Path is the dotted path of the input.
                          type: string
                        state:
                          description: InputState is where the value of an input comes
                            from.
                          enum:
                          - set
                          - generated
                          - chart
                          - default
                          - missing
                          - unset
                          type: string
                      required:
                      - path
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  kept:
                    description: |-
                      Kept is the revision of the same chart that a removed addon of this name left with its data or values. It is set
                      until the addon is installed. A preview with inherit starts from it; the operator applies only the spec.
                    properties:
                      appImage:
                        description: AppImage is that of the revision's plan.
                        type: string
                      chartName:
                        description: ChartName and Version identify the chart.
                        type: string
                      keepData:
                        description: |-
                          KeepData is true if a user had set the annotation zaentrum.io/keep-data to "true". An addon that is added through the
                          API inherits it.
                        type: boolean
                      removedAt:
                        description: RemovedAt is when this was recorded.
                        format: date-time
                        type: string
                      values:
                        description: Values are the revision's plain values.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      valuesFrom:
                        description: ValuesFrom lists the revision's secret inputs
                          whose Secret was kept, and its bindings whose service still
                          exists.
                        items:
                          description: |-
                            ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
                            and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
                          properties:
                            kind:
                              description: ValuesSourceKind is the kind of object
                                a ValuesSource reads.
                              enum:
                              - Secret
                              - ConfigMap
                              type: string
                            name:
                              maxLength: 253
                              minLength: 1
                              type: string
                            optional:
                              description: Optional tolerates a missing object or
                                key.
                              type: boolean
                            targetPath:
                              description: |-
                                TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
                                being parsed as a values document.
                              maxLength: 1024
                              type: string
                            valuesKey:
                              description: |-
                                ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
                                unless TargetPath is set.
                              maxLength: 253
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      valuesLeftOut:
                        description: ValuesLeftOut is true if Values omits the values,
                          because they are too large or contain a secret.
                        type: boolean
                      version:
                        type: string
                    required:
                    - chartName
                    - removedAt
                    - version
                    type: object
                  objects:
                    description: Objects are all rendered objects, in apply order.
                    items:
                      description: ObjectRef names an object in the addon's namespace.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  replan:
                    description: Replan is the value of the zaentrum.io/replan annotation
                      that this plan was computed with.
                    type: string
                  route:
                    description: Route is the planned spec.route.
                    properties:
                      access:
                        description: |-
                          Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                          omitted, deployed roles stay in force.
                        enum:
                        - SignedIn
                        - Roles
                        - Public
                        type: string
                      clientSecretHash:
                        description: ClientSecretHash is the SHA-256 hash of the deployed
                          OpenID Connect client's random secret.
                        type: string
                      clients:
                        description: |-
                          Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                          no user to zae. The tokens of zae's clients never do.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      groups:
                        description: |-
                          Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                          not limit who may use the addon, so Access must be set when Groups is first set.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: Mode is Isolated for a host of its own behind
                          zae's sign-in, or Shared for a path on the portal's origin.
                        enum:
                        - Isolated
                        - Shared
                        type: string
                      oidcCallbacks:
                        description: |-
                          OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                          URI with a native application's own scheme.
                        items:
                          maxLength: 256
                          pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      passThrough:
                        description: |-
                          PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                          identity from zae.
                        type: boolean
                      passwords:
                        description: Passwords lets admitted users create passwords
                          for clients that cannot follow a browser's sign-in, such
                          as Git.
                        type: boolean
                      peers:
                        description: |-
                          Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                          sign-in and can claim to be any user.
                        items:
                          description: Peer selects pods that may connect to an isolated
                            addon.
                          properties:
                            namespace:
                              description: Namespace defaults to the addon's.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            podLabels:
                              additionalProperties:
                                type: string
                              description: PodLabels selects pods in the namespace.
                                Without it, all of them may connect.
                              maxProperties: 16
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: set namespace, podLabels or both
                            rule: has(self.__namespace__) || (has(self.podLabels)
                              && size(self.podLabels) > 0)
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      public:
                        description: |-
                          Public is set only in an addon's status.route, for a public addon with roles, whose access is stored as Roles there.
                          An earlier release ignores the roles of a public addon, and would admit every user to its sign-in paths.
                        type: boolean
                      publicPaths:
                        description: PublicPaths need no sign-in, and neither do the
                          paths below them. Use them for the application's own API
                          clients.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      roles:
                        description: |-
                          Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                          guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      signInPaths:
                        description: SignInPaths and the paths below them need a sign-in,
                          even if Access or PublicPaths make them public.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      url:
                        description: URL is the origin of an isolated addon, such
                          as https://notes.apps.example.org.
                        type: string
                      userHeader:
                        description: UserHeader also carries the user's name, for
                          an application that cannot read Remote-User. Clients cannot
                          set it.
                        pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: the access Roles requires roles
                      rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                        && size(self.roles) > 0)'
                    - message: roles require the access Roles, or the access Public
                        with signInPaths
                      rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                        && (self.access == ''Roles'' || (self.access == ''Public''
                        && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                    - message: passwords require the mode Isolated
                      rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                    - message: access, publicPaths and peers require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                        || has(self.peers))
                    - message: oidcCallbacks and passThrough require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) ||
                        has(self.passThrough))
                    - message: signInPaths, userHeader, groups and clients require
                        the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                        has(self.userHeader) || has(self.groups) || has(self.clients))
                  suggestedRoute:
                    description: |-
                      SuggestedRoute is the route that the chart suggests for a new addon, or that of the addon's kept data. It is omitted
                      if the installation has no domain for applications.
                    properties:
                      access:
                        description: |-
                          Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                          omitted, deployed roles stay in force.
                        enum:
                        - SignedIn
                        - Roles
                        - Public
                        type: string
                      clients:
                        description: |-
                          Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                          no user to zae. The tokens of zae's clients never do.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      groups:
                        description: |-
                          Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                          not limit who may use the addon, so Access must be set when Groups is first set.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: Mode is Isolated for a host of its own behind
                          zae's sign-in, or Shared for a path on the portal's origin.
                        enum:
                        - Isolated
                        - Shared
                        type: string
                      oidcCallbacks:
                        description: |-
                          OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                          URI with a native application's own scheme.
                        items:
                          maxLength: 256
                          pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      passThrough:
                        description: |-
                          PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                          identity from zae.
                        type: boolean
                      passwords:
                        description: Passwords lets admitted users create passwords
                          for clients that cannot follow a browser's sign-in, such
                          as Git.
                        type: boolean
                      peers:
                        description: |-
                          Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                          sign-in and can claim to be any user.
                        items:
                          description: Peer selects pods that may connect to an isolated
                            addon.
                          properties:
                            namespace:
                              description: Namespace defaults to the addon's.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            podLabels:
                              additionalProperties:
                                type: string
                              description: PodLabels selects pods in the namespace.
                                Without it, all of them may connect.
                              maxProperties: 16
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: set namespace, podLabels or both
                            rule: has(self.__namespace__) || (has(self.podLabels)
                              && size(self.podLabels) > 0)
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      publicPaths:
                        description: PublicPaths need no sign-in, and neither do the
                          paths below them. Use them for the application's own API
                          clients.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      roles:
                        description: |-
                          Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                          guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      signInPaths:
                        description: SignInPaths and the paths below them need a sign-in,
                          even if Access or PublicPaths make them public.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      userHeader:
                        description: UserHeader also carries the user's name, for
                          an application that cannot read Remote-User. Clients cannot
                          set it.
                        pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: the access Roles requires roles
                      rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                        && size(self.roles) > 0)'
                    - message: roles require the access Roles, or the access Public
                        with signInPaths
                      rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                        && (self.access == ''Roles'' || (self.access == ''Public''
                        && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                    - message: passwords require the mode Isolated
                      rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                    - message: access, publicPaths and peers require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                        || has(self.peers))
                    - message: oidcCallbacks and passThrough require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) ||
                        has(self.passThrough))
                    - message: signInPaths, userHeader, groups and clients require
                        the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                        has(self.userHeader) || has(self.groups) || has(self.clients))
                  valuesErrors:
                    description: ValuesErrors are schema and render errors, such as
                      a missing required input.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  valuesOutline:
                    description: |-
                      ValuesOutline lists the keys and types of the chart's default values as JSON, without the values.
                      It is omitted if the status is too large.
                    type: string
                  valuesSchema:
                    description: ValuesSchema is the chart's values.schema.json as
                      a string; empty when it has none.
                    type: string
                  violations:
                    description: 'Violations are guardrail refusals, such as "Deployment/example-worker:
                      hostPath volume not allowed".'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  volumes:
                    description: Volumes are the rendered PVCs.
                    items:
                      description: PlanVolume is a rendered PVC.
                      properties:
                        name:
                          type: string
                        size:
                          description: Size is the requested storage, such as 10Gi.
                          type: string
                      required:
                      - name
                      - size
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  warnings:
                    description: Warnings are problems that do not block the plan,
                      such as a field that changes on every render.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  workloads:
                    description: Workloads are the rendered Deployments and Jobs.
                    items:
                      description: Workload is a Deployment or Job with its distinct
                        images and container ports, in template order.
                      properties:
                        images:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        kind:
                          type: string
                        name:
                          type: string
                        ports:
                          items:
                            format: int32
                            type: integer
                          type: array
                          x-kubernetes-list-type: atomic
                        schedule:
                          description: Schedule is the cron expression of a CronJob.
                          type: string
                        timeZone:
                          description: TimeZone is the time zone of the schedule.
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-map-type: atomic
              preUpgrade:
                description: PreUpgrade is set while an upgrade waits for its pre-upgrade
                  Jobs, or for the backup before them.
                properties:
                  change:
                    description: Change is a digest of the upgrade's chart and values.
                    type: string
                  immediate:
                    description: Immediate names the Deployments that do not wait,
                      because they served no requests when the change arrived.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  jobs:
                    description: Jobs names the Jobs that the upgrade waits for. It
                      is empty until the first objects are applied.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - change
                type: object
                x-kubernetes-map-type: atomic
              reviewed:
                description: |-
                  Reviewed is the chart last planned while the addon was suspended. When set, content republished under the same
                  version is not applied until it has been planned too. The field is retained when a later plan fails.
                properties:
                  digest:
                    type: string
                  ref:
                    type: string
                  version:
                    type: string
                required:
                - ref
                type: object
              route:
                description: Route is the deployed spec.route.
                properties:
                  access:
                    description: |-
                      Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                      omitted, deployed roles stay in force.
                    enum:
                    - SignedIn
                    - Roles
                    - Public
                    type: string
                  clientSecretHash:
                    description: ClientSecretHash is the SHA-256 hash of the deployed
                      OpenID Connect client's random secret.
                    type: string
                  clients:
                    description: |-
                      Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                      no user to zae. The tokens of zae's clients never do.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  groups:
                    description: |-
                      Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                      not limit who may use the addon, so Access must be set when Groups is first set.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  mode:
                    description: Mode is Isolated for a host of its own behind zae's
                      sign-in, or Shared for a path on the portal's origin.
                    enum:
                    - Isolated
                    - Shared
                    type: string
                  oidcCallbacks:
                    description: |-
                      OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                      URI with a native application's own scheme.
                    items:
                      maxLength: 256
                      pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  passThrough:
                    description: |-
                      PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                      identity from zae.
                    type: boolean
                  passwords:
                    description: Passwords lets admitted users create passwords for
                      clients that cannot follow a browser's sign-in, such as Git.
                    type: boolean
                  peers:
                    description: |-
                      Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                      sign-in and can claim to be any user.
                    items:
                      description: Peer selects pods that may connect to an isolated
                        addon.
                      properties:
                        namespace:
                          description: Namespace defaults to the addon's.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        podLabels:
                          additionalProperties:
                            type: string
                          description: PodLabels selects pods in the namespace. Without
                            it, all of them may connect.
                          maxProperties: 16
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set namespace, podLabels or both
                        rule: has(self.__namespace__) || (has(self.podLabels) && size(self.podLabels)
                          > 0)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  public:
                    description: |-
                      Public is set only in an addon's status.route, for a public addon with roles, whose access is stored as Roles there.
                      An earlier release ignores the roles of a public addon, and would admit every user to its sign-in paths.
                    type: boolean
                  publicPaths:
                    description: PublicPaths need no sign-in, and neither do the paths
                      below them. Use them for the application's own API clients.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: |-
                      Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                      guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  signInPaths:
                    description: SignInPaths and the paths below them need a sign-in,
                      even if Access or PublicPaths make them public.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  url:
                    description: URL is the origin of an isolated addon, such as https://notes.apps.example.org.
                    type: string
                  userHeader:
                    description: UserHeader also carries the user's name, for an application
                      that cannot read Remote-User. Clients cannot set it.
                    pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: the access Roles requires roles
                  rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                    && size(self.roles) > 0)'
                - message: roles require the access Roles, or the access Public with
                    signInPaths
                  rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                    && (self.access == ''Roles'' || (self.access == ''Public'' &&
                    has(self.signInPaths) && size(self.signInPaths) > 0)))'
                - message: passwords require the mode Isolated
                  rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                - message: access, publicPaths and peers require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                    || has(self.peers))
                - message: oidcCallbacks and passThrough require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) || has(self.passThrough))
                - message: signInPaths, userHeader, groups and clients require the
                    mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.signInPaths) || has(self.userHeader)
                    || has(self.groups) || has(self.clients))
              schedules:
                description: Schedules lists the Jobs that run on a schedule, sorted
                  by name. They are not in jobs.
                items:
                  description: ScheduledJob is a Job that runs on a schedule. Its
                    runs do not affect the addon's phase or conditions.
                  properties:
                    cronJobUID:
                      description: CronJobUID identifies the CronJob that controls
                        the runs.
                      type: string
                    failedRun:
                      description: FailedRun is the newest run that failed or cannot
                        start. It is cleared when a run succeeds.
                      properties:
                        deleted:
                          description: Deleted is true if the Job was deleted after
                            it finished.
                          type: boolean
                        finishTime:
                          description: FinishTime is when the Job completed or failed.
                          format: date-time
                          type: string
                        lastExit:
                          description: LastExit is how the container of a crash-looping
                            Job exited last.
                          type: string
                        name:
                          type: string
                        reason:
                          description: Reason explains why the Job failed or cannot
                            run.
                          type: string
                        rerunAt:
                          description: RerunAt is the time of the last rerun request
                            that was applied.
                          format: date-time
                          type: string
                        run:
                          description: Run is a digest of the Job's inputs. The Job
                            runs again when the digest changes.
                          type: string
                        startTime:
                          description: StartTime is when the Job was created.
                          format: date-time
                          type: string
                        state:
                          description: JobState is the state of a Job.
                          enum:
                          - Waiting
                          - Running
                          - Suspended
                          - Complete
                          - Failed
                          type: string
                      required:
                      - name
                      - state
                      type: object
                    lastRun:
                      description: LastRun is the newest run, which may not have finished.
                        Its name is that of the Job that the CronJob created.
                      properties:
                        deleted:
                          description: Deleted is true if the Job was deleted after
                            it finished.
                          type: boolean
                        finishTime:
                          description: FinishTime is when the Job completed or failed.
                          format: date-time
                          type: string
                        lastExit:
                          description: LastExit is how the container of a crash-looping
                            Job exited last.
                          type: string
                        name:
                          type: string
                        reason:
                          description: Reason explains why the Job failed or cannot
                            run.
                          type: string
                        rerunAt:
                          description: RerunAt is the time of the last rerun request
                            that was applied.
                          format: date-time
                          type: string
                        run:
                          description: Run is a digest of the Job's inputs. The Job
                            runs again when the digest changes.
                          type: string
                        startTime:
                          description: StartTime is when the Job was created.
                          format: date-time
                          type: string
                        state:
                          description: JobState is the state of a Job.
                          enum:
                          - Waiting
                          - Running
                          - Suspended
                          - Complete
                          - Failed
                          type: string
                      required:
                      - name
                      - state
                      type: object
                    name:
                      description: Name is the name of the Job in the chart.
                      type: string
                    nextRunTime:
                      description: NextRunTime is when the next run is due. It is
                        in the past while that run has to wait.
                      format: date-time
                      type: string
                    rerunAt:
                      description: RerunAt is the time of the last rerun request that
                        was applied.
                      format: date-time
                      type: string
                    schedule:
                      description: Schedule is a cron expression.
                      type: string
                    suspendedFor:
                      description: SuspendedFor is set while no scheduled run starts.
                        A run that becomes due meanwhile starts afterwards.
                      type: string
                    timeZone:
                      description: TimeZone is the time zone of the schedule.
                      type: string
                  required:
                  - name
                  - schedule
                  - timeZone
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              valuesSecrets:
                description: |-
                  ValuesSecrets lists the addon's values Secrets without their data, sorted by name. It includes unreferenced
                  Secrets, those kept from a previous addon of the same name, and the Secret with the generated values.
                items:
                  description: ValuesSecret is a values Secret of an addon, without
                    its data.
                  properties:
                    createdAt:
                      description: CreatedAt is the Secret's creation time.
                      format: date-time
                      type: string
                    generated:
                      description: Generated is true if the Secret holds the generated
                        values.
                      type: boolean
                    kept:
                      description: Kept is true if the Secret outlives the addon.
                      type: boolean
                    keys:
                      description: Keys are the Secret's keys, sorted. Each is an
                        input path or the name of a values document.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    name:
                      type: string
                  required:
                  - createdAt
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              volumeClaims:
                description: VolumeClaims are the sorted names of the deployed PVCs,
                  which are deleted with the addon.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
