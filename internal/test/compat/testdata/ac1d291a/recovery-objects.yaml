---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T23:34:44Z"
  finalizers:
  - example.org/test
  name: adb7ee11-528c-4670-acbd-0f077c3e4287
  namespace: zaentrum
  resourceVersion: "15"
  uid: 9ff5c14c-5327-4260-a33e-292dc9df030b
spec:
  action: Backup
  addon: ledger
status:
  addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
  backup:
    addon: ledger
    addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
    bytes: 1263
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    healthy: false
    id: 9ff5c14c
    installation: bb99370c
    revision: 2
    sequence: 2
    time: "2026-12-31T23:34:56Z"
    version: 1.1.0
  databases:
  - measuredAt: "2026-12-31T23:34:56Z"
    service: postgres/ledger
    usedBytes: 7634279
  downtimeSeconds: 12
  generation: 4
  message: created backup 9ff5c14c
  phase: Succeeded
  since: "2026-12-31T23:35:08Z"
  stoppedAt: "2026-12-31T23:34:50Z"
  volumes:
  - measuredAt: "2026-12-31T23:35:02Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 28008845312
  warnings:
  - the addon was not healthy, so it may not work after a restore of this backup
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T23:33:38Z"
  finalizers:
  - example.org/test
  name: ee6b576b-bf0e-445e-8f92-09271e21cc59
  namespace: zaentrum
  resourceVersion: "15"
  uid: 7c6d16c3-4819-401c-9042-5d0df70876c4
spec:
  action: Backup
  addon: ledger
status:
  addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
  backup:
    addon: ledger
    addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
    bytes: 1284
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    healthy: true
    id: 7c6d16c3
    installation: bb99370c
    revision: 2
    sequence: 1
    time: "2026-12-31T23:33:50Z"
    version: 1.1.0
  databases:
  - measuredAt: "2026-12-31T23:33:50Z"
    service: postgres/ledger
    usedBytes: 7642471
  downtimeSeconds: 12
  generation: 4
  message: created backup 7c6d16c3
  phase: Succeeded
  since: "2026-12-31T23:34:02Z"
  stoppedAt: "2026-12-31T23:33:44Z"
  volumes:
  - measuredAt: "2026-12-31T23:33:56Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 27878178816
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T23:34:20Z"
  name: sync-310ae1d4
  namespace: zaentrum
  resourceVersion: "5"
  uid: b8c70ddb-ad5a-46d4-8ecc-e559aa64d435
spec:
  action: Sync
status:
  message: saved the users and zae's values
  phase: Succeeded
  since: "2026-12-31T23:34:26Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-01T00:35:26Z"
  finalizers:
  - example.org/test
  name: 5a18ddd3-0b4c-4155-8426-93ac9c7e1609
  namespace: zaentrum
  resourceVersion: "23"
  uid: d0038387-40e9-49aa-9bac-e109c1bb2457
spec:
  action: Restore
  addon: ledger
  backup: 7c6d16c3
  confirmed: true
status:
  addonUID: 5c17af4c-5895-4c9b-ac0a-db80af4a6082
  downtimeSeconds: 30
  message: restored backup 7c6d16c3
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
      bytes: 1284
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      foreign: true
      healthy: true
      id: 7c6d16c3
      installation: bb99370c
      revision: 2
      sequence: 1
      time: "2026-12-31T23:33:50Z"
      version: 1.1.0
    creates:
    - pvc/ledger
    - postgres/ledger
    recovery:
      commands:
      - kubectl -n zaentrum get secret zaentrum-addon-recovery -o jsonpath='{.data.missing-bb99370c}'
        | base64 -d >zae-bb99370c.yaml
      - zae install -n zaentrum -f zae-bb99370c.yaml
      leftOut:
      - API tokens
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
  since: "2027-01-01T00:36:32Z"
  stoppedAt: "2027-01-01T00:35:38Z"
  warnings:
  - the repository has no users of installation bb99370c, so their blocks are lost
    and others can take their names; add and block them again first
  - 'until the next backup, a restore or recovery still defaults to backup 9ff5c14c;
    to take one afterwards: zae addon backup ledger'
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-01T00:36:38Z"
  finalizers:
  - example.org/test
  - zaentrum.io/backup-task
  name: d3fee748-a5dc-42d7-a80f-12d247f370dc
  namespace: zaentrum
  resourceVersion: "8"
  uid: 46c0b9a0-e2d2-4036-b25b-ccb042750c05
spec:
  action: Restore
  addon: ledger
status:
  addonUID: 5c17af4c-5895-4c9b-ac0a-db80af4a6082
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
      bytes: 1263
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      foreign: true
      healthy: false
      id: 9ff5c14c
      installation: bb99370c
      revision: 2
      sequence: 2
      time: "2026-12-31T23:34:56Z"
      version: 1.1.0
    deployedVersion: 1.0.0
    lastHealthy: 7c6d16c3
    recovery:
      commands:
      - kubectl -n zaentrum get secret zaentrum-addon-recovery -o jsonpath='{.data.missing-bb99370c}'
        | base64 -d >zae-bb99370c.yaml
      - zae install -n zaentrum -f zae-bb99370c.yaml
      leftOut:
      - API tokens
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
  since: "2027-01-01T00:36:56Z"
  warnings:
  - the repository has no users of installation bb99370c, so their blocks are lost
    and others can take their names; add and block them again first
  - the addon keeps its route, but gets the values and secrets from a time with another
    one; check that they still protect it
  - 'ledger was not healthy when backup 9ff5c14c was taken; to restore its last healthy
    state: zae addon restore ledger --backup 7c6d16c3'
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2027-01-01T00:35:14Z"
  finalizers:
  - example.org/test
  name: ee8092a0-7705-4f46-8360-34f711454f04
  namespace: zaentrum
  resourceVersion: "6"
  uid: 89bb8a07-20fa-4b9e-a50d-74febda57930
spec:
  action: List
status:
  backups:
  - addon: ledger
    addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
    bytes: 1263
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    foreign: true
    healthy: false
    id: 9ff5c14c
    installation: bb99370c
    revision: 2
    sequence: 2
    time: "2026-12-31T23:34:56Z"
    version: 1.1.0
  - addon: ledger
    addonUID: c16d57be-5d10-4d45-97e3-f9d577af5655
    bytes: 1284
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    foreign: true
    healthy: true
    id: 7c6d16c3
    installation: bb99370c
    revision: 2
    sequence: 1
    time: "2026-12-31T23:33:50Z"
    version: 1.1.0
  message: found 2 backups
  phase: Succeeded
  since: "2027-01-01T00:35:20Z"
