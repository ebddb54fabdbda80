---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: 10ST6ny5e39zDJye81CkBTUqOl8TRBs1Z8i73uJGd-U.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-e1d907f44ae549cdea9f2305f20e1df4-51922ac9855c38bc-01
  creationTimestamp: "2026-12-28T20:56:09Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: zaentrum
  resourceVersion: "1850"
  uid: 2415182c-47f7-442d-b37f-96607697accf
spec:
  chart:
    ref: oci://registry.zae.test/charts/ledger
    version: 1.0.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - user
  suspend: false
  valuesFrom:
  - kind: Secret
    name: zaentrum-addon-ledger-bind.postgres.ledger
    targetPath: database
    valuesKey: uri
  - kind: Secret
    name: zaentrum-addon-ledger-values-4n5fhb3omn
    targetPath: token
    valuesKey: token
status:
  backups:
    dueAt: "2026-12-29T03:00:00Z"
    last:
      addon: ledger
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 41cc88ae
      revision: 1
      time: "2026-12-28T20:56:31Z"
      version: 1.0.0
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-28T20:56:09Z"
    message: 5 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-28T20:57:36Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T20:56:26Z"
    message: the NetworkPolicy blocked a connection from the operator
    observedGeneration: 4
    reason: Enforced
    status: "True"
    type: NetworkIsolated
  history:
  - changedBy: admin
    chart:
      digest: sha256:6d4b834fc82806e17e12b142f68bc2be7e3d39993e2a05eaee047d79bc169795
      ref: oci://registry.zae.test/charts/ledger
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-28T20:56:10Z"
    ready: true
    renderVersion: 1
    revision: 1
    sources:
    - digest: 6002cd3d53a7ef52
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: d3ca81f95a954723
      kind: Secret
      name: zaentrum-addon-ledger-values-4n5fhb3omn
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-4n5fhb3omn
      targetPath: token
      valuesKey: token
  jobs:
  - finishTime: "2026-12-28T20:56:15Z"
    name: ledger-migrate
    run: 4b526005ee703b2141a1f0c233f3bd70
    startTime: "2026-12-28T20:56:10Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:6d4b834fc82806e17e12b142f68bc2be7e3d39993e2a05eaee047d79bc169795
    ref: oci://registry.zae.test/charts/ledger
    version: 1.0.0
  message: 1 of 1 components are ready
  observedGeneration: 4
  phase: Ready
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/manifest: '{}'
        zaentrum.io/primary: ledger
      description: Writes numbered rows and a file for each, and can run a migration
      digest: sha256:6d4b834fc82806e17e12b142f68bc2be7e3d39993e2a05eaee047d79bc169795
      name: ledger
      requested:
        ref: oci://registry.zae.test/charts/ledger
        version: 1.0.0
      version: 1.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Job
        name: ledger-migrate
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Job
        name: ledger-migrate
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 3
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: resource-requests
      text: no resource requests
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Job
        name: ledger-migrate
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Job
        name: ledger-migrate
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    inputs:
    - path: database
      state: set
    - path: key
      state: generated
    - path: token
      state: set
    - chartValue: '"CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY, tag text
        DEFAULT ''kept'')"'
      path: migration
      state: chart
    - chartValue: '"block"'
      path: storageClass
      state: chart
    objects:
    - kind: Secret
      name: ledger
    - kind: PersistentVolumeClaim
      name: ledger
    - kind: Service
      name: ledger
    - kind: Deployment
      name: ledger
    - kind: Job
      name: ledger-migrate
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - user
      url: https://ledger.apps.zae.test
    suggestedRoute:
      access: SignedIn
      mode: Isolated
    valuesOutline: '{"migration":"x","storageClass":"x"}'
    valuesSchema: |
      {
        "type": "object",
        "required": ["database"],
        "properties": {
          "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"},
          "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},
          "token": {"type": "string", "writeOnly": true},
          "migration": {"type": "string"},
          "storageClass": {"type": "string"}
        }
      }
    warnings:
    - 'Job/ledger-migrate: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Job/ledger-migrate: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/ledger: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/ledger: no resource requests (spec.template.spec.containers[0].resources)'
    workloads:
    - images:
      - registry.zae.test/cloudnative-pg/postgresql:15.18
      kind: Deployment
      name: ledger
    - images:
      - registry.zae.test/cloudnative-pg/postgresql:15.18
      kind: Job
      name: ledger-migrate
  reviewed:
    digest: sha256:6d4b834fc82806e17e12b142f68bc2be7e3d39993e2a05eaee047d79bc169795
    ref: oci://registry.zae.test/charts/ledger
    version: 1.0.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - user
    url: https://ledger.apps.zae.test
  valuesSecrets:
  - createdAt: "2026-12-28T20:56:09Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2026-12-28T20:56:09Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-ledger-generated
  - createdAt: "2026-12-28T20:56:08Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-4n5fhb3omn
  volumeClaims:
  - ledger
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-28T20:56:18Z"
  generateName: ledger-backup-
  generation: 1
  name: ledger-backup-w4fgc
  namespace: zaentrum
  resourceVersion: "1363"
  uid: 41cc88ae-e355-4823-a2fe-04e6878ed094
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 2415182c-47f7-442d-b37f-96607697accf
  backup:
    addon: ledger
    bytes: 1624
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: 41cc88ae
    revision: 1
    time: "2026-12-28T20:56:31Z"
    version: 1.0.0
  downtimeSeconds: 6
  generation: 4
  message: created backup 41cc88ae
  phase: Succeeded
  since: "2026-12-28T20:56:46Z"
  stoppedAt: "2026-12-28T20:56:30Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-28T20:56:47Z"
  generateName: test-
  generation: 1
  name: test-gpl58
  namespace: zaentrum
  resourceVersion: "1403"
  uid: 65bf1002-2d34-4a10-817c-2f5d027147ae
spec:
  action: Restore
  addon: ledger
  backup: "00000000"
status:
  addonUID: 2415182c-47f7-442d-b37f-96607697accf
  error: the repository has no such backup of this addon; list them with zae addon
    backups, and restore one with --backup
  generation: 4
  message: the repository has no such backup of this addon; list them with zae addon
    backups, and restore one with --backup
  phase: Failed
  reason: NotFound
  since: "2026-12-28T20:56:52Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-28T20:56:52Z"
  generateName: test-
  generation: 1
  name: test-kg9n7
  namespace: zaentrum
  resourceVersion: "1450"
  uid: 3eebdfce-5af0-48c5-b9b0-b5a938c21752
spec:
  action: List
status:
  backups:
  - addon: ledger
    bytes: 1624
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: 41cc88ae
    revision: 1
    time: "2026-12-28T20:56:31Z"
    version: 1.0.0
  message: found 1 backup
  phase: Succeeded
  since: "2026-12-28T20:56:57Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-28T20:56:57Z"
  generateName: test-
  generation: 1
  name: test-s6xjr
  namespace: zaentrum
  resourceVersion: "1811"
  uid: 72fd6683-f0c1-43c0-bb25-821fe39ca1a2
spec:
  action: Restore
  addon: ledger
  confirmed: true
status:
  addonUID: 2415182c-47f7-442d-b37f-96607697accf
  attempt: 1
  backup:
    addon: ledger
    bytes: 1624
    cause: Restore
    data:
    - pvc/ledger
    - postgres/ledger
    id: 72fd6683
    revision: 1
    time: "2026-12-28T20:57:12Z"
    version: 1.0.0
  generation: 4
  message: restored backup 41cc88ae
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 41cc88ae
      revision: 1
      time: "2026-12-28T20:56:31Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  since: "2026-12-28T20:57:32Z"
  stoppedAt: "2026-12-28T20:57:11Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-28T20:57:33Z"
  finalizers:
  - zaentrum.io/backup-task
  generateName: test-
  generation: 1
  name: test-zf6jv
  namespace: zaentrum
  resourceVersion: "1869"
  uid: 5fb86d96-a985-4616-8520-54fa0313ce3e
spec:
  action: Restore
  addon: ledger
status:
  addonUID: 2415182c-47f7-442d-b37f-96607697accf
  generation: 4
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 41cc88ae
      revision: 1
      time: "2026-12-28T20:56:31Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  since: "2026-12-28T20:57:40Z"
