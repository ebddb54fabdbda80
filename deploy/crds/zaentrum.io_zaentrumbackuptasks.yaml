---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: zaentrumbackuptasks.zaentrum.io
spec:
  group: zaentrum.io
  names:
    kind: ZaentrumBackupTask
    listKind: ZaentrumBackupTaskList
    plural: zaentrumbackuptasks
    shortNames:
    - zbackup
    singular: zaentrumbackuptask
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.action
      name: Action
      type: string
    - jsonPath: .spec.addon
      name: Addon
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
        description: |-
          ZaentrumBackupTask asks the operator to back up or restore an addon, or to list backups. Deleting a task cancels it,
          and never deletes a backup. The operator deletes a task some time after it has finished.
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
            description: BackupTaskSpec is the request of a task.
            properties:
              action:
                description: BackupAction is what a task does.
                enum:
                - Backup
                - Restore
                - List
                - Skip
                type: string
              addon:
                description: Addon is the name of the addon, which need not exist
                  for Restore and List. Without it, List lists all addons.
                maxLength: 40
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                type: string
              backup:
                description: Backup is the ID of the backup to restore. The default
                  is the newest one that was not taken before a restore.
                pattern: ^[0-9a-f]{8}$
                type: string
              beforeUpgrade:
                description: BeforeUpgrade restores the backup from before the addon's
                  last upgrade instead.
                type: boolean
              cause:
                description: Cause is recorded with a backup. The default is Request.
                enum:
                - Request
                - Schedule
                - Upgrade
                - Downgrade
                - Restore
                type: string
              confirmed:
                description: Confirmed lets a restore continue after the phase Planned.
                type: boolean
              live:
                description: Live keeps the addon running during a backup, so its
                  files and rows may not agree.
                type: boolean
              revision:
                description: Revision restores the newest backup of that revision
                  of the addon instead.
                format: int64
                minimum: 1
                type: integer
            required:
            - action
            type: object
            x-kubernetes-validations:
            - message: addon is required unless the action is List
              rule: self.action == 'List' || has(self.addon)
            - message: action and addon cannot be changed
              rule: self.action == oldSelf.action && has(self.addon) == has(oldSelf.addon)
                && (!has(self.addon) || self.addon == oldSelf.addon)
          status:
            description: BackupTaskStatus is the progress and the result of a task.
            properties:
              addonUID:
                description: |-
                  AddonUID and Generation identify the addon and its spec when the task began. A restore updates them when it writes
                  the spec.
                type: string
              attempt:
                description: Attempt counts the retries of the phase Replacing.
                format: int32
                type: integer
              backup:
                description: Backup is the complete backup that the task took. For
                  a restore, it holds the state that was replaced.
                properties:
                  addon:
                    type: string
                  bytes:
                    description: Bytes is the size of the files and dumps, before
                      compression and deduplication.
                    format: int64
                    type: integer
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
                  id:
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
                  revision:
                    format: int64
                    type: integer
                  time:
                    format: date-time
                    type: string
                  version:
                    description: Version and Revision are the chart version and the
                      revision that were deployed.
                    type: string
                required:
                - addon
                - id
                - time
                type: object
              backups:
                description: Backups answers List, newest first.
                items:
                  description: Backup describes a complete backup in the repository.
                  properties:
                    addon:
                      type: string
                    bytes:
                      description: Bytes is the size of the files and dumps, before
                        compression and deduplication.
                      format: int64
                      type: integer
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
                    id:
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
                    revision:
                      format: int64
                      type: integer
                    time:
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
                type: array
                x-kubernetes-list-type: atomic
              downtimeSeconds:
                format: int32
                type: integer
              error:
                type: string
              generation:
                format: int64
                type: integer
              message:
                description: Message describes the current step with its progress,
                  or the result.
                type: string
              phase:
                description: BackupPhase is the phase of a task. It is empty before
                  the first reconcile.
                type: string
              plan:
                description: Plan is what a restore does.
                properties:
                  backup:
                    description: Backup describes a complete backup in the repository.
                    properties:
                      addon:
                        type: string
                      bytes:
                        description: Bytes is the size of the files and dumps, before
                          compression and deduplication.
                        format: int64
                        type: integer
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
                      id:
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
                      revision:
                        format: int64
                        type: integer
                      time:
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
                  creates:
                    description: Creates lists the data that does not exist now.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  deletes:
                    description: Deletes lists the PVCs that are backed up and then
                      deleted, because the restored chart does not render them.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  deployedVersion:
                    description: DeployedVersion is the version that is replaced.
                      It is empty if the addon is not installed.
                    type: string
                  needs:
                    description: Needs lists what is missing. Unless it is empty,
                      the restore fails without changing anything.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  replaces:
                    description: Replaces lists the existing data that is backed up
                      and then replaced.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - backup
                type: object
              reason:
                description: Reason and Error are set once the task has failed. Until
                  the phase is Failed, a restore is being undone.
                type: string
              since:
                description: Since is when the phase began.
                format: date-time
                type: string
              stoppedAt:
                description: StoppedAt is when the addon was asked to stop, and DowntimeSeconds
                  how long that request lasted in a backup.
                format: date-time
                type: string
              warnings:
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
