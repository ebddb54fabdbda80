---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T01:41:50Z"
  finalizers:
  - example.org/test
  name: 6106cbd9-0f06-4a06-9cbc-4d8d7cf0f2d9
  namespace: zaentrum
  resourceVersion: "15"
  uid: 08632de7-0d49-4f17-aac3-6897f3eff1aa
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  backup:
    addon: ledger
    addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
    bytes: 1263
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    healthy: false
    id: 08632de7
    installation: db4fe05a
    revision: 2
    sequence: 2
    time: "2027-01-02T01:42:02Z"
    version: 1.1.0
  databases:
  - measuredAt: "2027-01-02T01:42:02Z"
    service: postgres/ledger
    usedBytes: 7634279
  downtimeSeconds: 12
  generation: 4
  message: created backup 08632de7
  phase: Succeeded
  since: "2027-01-02T01:42:14Z"
  stoppedAt: "2027-01-02T01:41:56Z"
  volumes:
  - measuredAt: "2027-01-02T01:42:08Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 24245235712
  warnings:
  - 'backup 08632de7 of ledger was taken while the addon was not healthy; to restore
    its last healthy state: zae addon restore ledger --backup 51cbc7aa'
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T01:40:44Z"
  finalizers:
  - example.org/test
  name: b39e03e4-d4a4-469b-bb71-c2941d0bca84
  namespace: zaentrum
  resourceVersion: "15"
  uid: 51cbc7aa-9e83-409c-bf86-9f6d5a44a8a6
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  backup:
    addon: ledger
    addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
    bytes: 1284
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    healthy: true
    id: 51cbc7aa
    installation: db4fe05a
    revision: 2
    sequence: 1
    time: "2027-01-02T01:40:56Z"
    version: 1.1.0
  databases:
  - measuredAt: "2027-01-02T01:40:56Z"
    service: postgres/ledger
    usedBytes: 7642471
  downtimeSeconds: 12
  generation: 4
  message: created backup 51cbc7aa
  phase: Succeeded
  since: "2027-01-02T01:41:08Z"
  stoppedAt: "2027-01-02T01:40:50Z"
  volumes:
  - measuredAt: "2027-01-02T01:41:02Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 24364605440
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T01:41:26Z"
  name: sync-5539173b
  namespace: zaentrum
  resourceVersion: "5"
  uid: 2f0c8fc6-8c24-4afa-ba3f-dc7f1163440d
spec:
  action: Sync
status:
  message: saved the users and zae's values
  phase: Succeeded
  since: "2027-01-02T01:41:32Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T02:42:32Z"
  finalizers:
  - example.org/test
  name: 13ecd2af-73e1-4984-baf0-9ae99e3e11b3
  namespace: zaentrum
  resourceVersion: "23"
  uid: 6d4d5694-52a5-40fc-9797-3297763e3dc4
spec:
  action: Restore
  addon: ledger
  backup: 51cbc7aa
  confirmed: true
status:
  addonUID: 50d82c23-979c-4667-ad44-21a5e080bff1
  downtimeSeconds: 30
  message: restored backup 51cbc7aa
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
      bytes: 1284
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      foreign: true
      healthy: true
      id: 51cbc7aa
      installation: db4fe05a
      revision: 2
      sequence: 1
      time: "2027-01-02T01:40:56Z"
      version: 1.1.0
    creates:
    - pvc/ledger
    - postgres/ledger
    recovery:
      commands:
      - kubectl -n zaentrum get secret zaentrum-addon-recovery -o jsonpath='{.data.missing-db4fe05a}'
        | base64 -d >zae-db4fe05a.yaml
      - zae install -n zaentrum -f zae-db4fe05a.yaml
      leftOut:
      - API tokens
      - silences
      - the audit log
      - certificates
      - registry logins
      secrets:
      - connectors
      - messages
      skippedValues:
      - image
      - ingress.className
      values:
      - addonBackups.retention
      - apps.domain
      - dex.connectorSecret
      - dex.enabled
      - notifications.secretName
      - operator.replicas
      - url
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - ledger-staff
  restore:
    accepted: true
    started: true
    valuesStored: true
  since: "2027-01-02T02:43:44Z"
  stoppedAt: "2027-01-02T02:42:50Z"
  warnings:
  - the repository has no users of installation db4fe05a, so their blocks are lost
    and others can take their names; add and block them again first
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T02:42:20Z"
  finalizers:
  - example.org/test
  name: 781b304e-b72a-4233-bfe3-8d32f7e5a1d4
  namespace: zaentrum
  resourceVersion: "6"
  uid: 68c4da10-df06-4e92-80e2-8bddb60aa65e
spec:
  action: List
status:
  backups:
  - addon: ledger
    addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
    bytes: 1263
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    foreign: true
    healthy: false
    id: 08632de7
    installation: db4fe05a
    revision: 2
    sequence: 2
    time: "2027-01-02T01:42:02Z"
    version: 1.1.0
  - addon: ledger
    addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
    bytes: 1284
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    foreign: true
    healthy: true
    id: 51cbc7aa
    installation: db4fe05a
    revision: 2
    sequence: 1
    time: "2027-01-02T01:40:56Z"
    version: 1.1.0
  message: found 2 backups
  phase: Succeeded
  since: "2027-01-02T02:42:26Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-02T02:43:50Z"
  finalizers:
  - example.org/test
  - zaentrum.io/backup-task
  name: 93f8e39d-b95c-457a-b85a-dc70c094335f
  namespace: zaentrum
  resourceVersion: "8"
  uid: f99bddb2-b0a5-428e-990f-a3aeed01cb64
spec:
  action: Restore
  addon: ledger
  backup: 51cbc7aa
status:
  addonUID: 50d82c23-979c-4667-ad44-21a5e080bff1
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      addonUID: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
      bytes: 1284
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      foreign: true
      healthy: true
      id: 51cbc7aa
      installation: db4fe05a
      revision: 2
      sequence: 1
      time: "2027-01-02T01:40:56Z"
      version: 1.1.0
    deployedVersion: 1.0.0
    recovery:
      commands:
      - kubectl -n zaentrum get secret zaentrum-addon-recovery -o jsonpath='{.data.missing-db4fe05a}'
        | base64 -d >zae-db4fe05a.yaml
      - zae install -n zaentrum -f zae-db4fe05a.yaml
      leftOut:
      - API tokens
      - silences
      - the audit log
      - certificates
      - registry logins
      skippedValues:
      - image
      - ingress.className
      values:
      - addonBackups.retention
      - apps.domain
      - dex.connectorSecret
      - dex.enabled
      - notifications.secretName
      - operator.replicas
      - url
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2027-01-02T02:44:14Z"
  warnings:
  - the repository has no users of installation db4fe05a, so their blocks are lost
    and others can take their names; add and block them again first
