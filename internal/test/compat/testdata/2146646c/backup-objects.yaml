---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: rZYW-G6oQt0epe9176h62ttr77ZAcPlvtmPPIcBkwbI.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-49187cb780a7a40cc716f947d932ece2-fe509cda9ef82fd3-01
  creationTimestamp: "2026-12-29T23:56:11Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: zaentrum
  resourceVersion: "1902"
  uid: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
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
    name: zaentrum-addon-ledger-values-qdu6dialn2
    targetPath: token
    valuesKey: token
status:
  backups:
    dueAt: "2026-12-30T03:00:00Z"
    last:
      addon: ledger
      addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: adf91018
      installation: c61c853b
      revision: 1
      time: "2026-12-29T23:56:33Z"
      version: 1.0.0
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-29T23:56:12Z"
    message: 5 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-29T23:57:52Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:56:30Z"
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
    installedAt: "2026-12-29T23:56:12Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 7c2b27711047a8cd
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 0f42d570ebb87ba4
      kind: Secret
      name: zaentrum-addon-ledger-values-qdu6dialn2
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-qdu6dialn2
      targetPath: token
      valuesKey: token
  jobs:
  - finishTime: "2026-12-29T23:56:18Z"
    name: ledger-migrate
    run: a9eb2b06df1a88979707f6d55c657b2e
    startTime: "2026-12-29T23:56:12Z"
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
  - createdAt: "2026-12-29T23:56:11Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2026-12-29T23:56:11Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-ledger-generated
  - createdAt: "2026-12-29T23:56:11Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-qdu6dialn2
  volumeClaims:
  - ledger
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 1:admin
    zaentrum.io/request: mj3WTi7a6A4dPtEfEph21LmeTVTi6N88PiCbCuREkU4.1
    zaentrum.io/traced-generation: "1"
    zaentrum.io/traceparent: 00-200324b828b93e58acbb2dc77a6b1578-fcfe3d577dc5a0e0-01
  creationTimestamp: "2026-12-29T23:58:08Z"
  generation: 1
  name: webdav
  namespace: zaentrum
  resourceVersion: "1954"
  uid: d632d673-379b-4d15-a0e1-c41c674a8c41
spec:
  chart:
    ref: oci://registry.zae.test/charts/webdav
    version: 1.0.0
  route:
    access: SignedIn
    mode: Isolated
    passwords: true
  suspend: true
status:
  backups:
    dueAt: "2026-12-30T03:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-29T23:58:08Z"
    message: 'webdav 1.0.0 is planned: 3 objects, 3 added, 0 changed, 0 removed, 0
      images replaced'
    observedGeneration: 1
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-29T23:58:08Z"
    message: not installed
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: Ready
  message: 'webdav 1.0.0 is planned: 3 objects, 3 added, 0 changed, 0 removed, 0 images
    replaced'
  observedGeneration: 1
  phase: Planned
  plan:
    changes:
      added:
      - kind: PersistentVolumeClaim
        name: webdav
      - kind: Service
        name: webdav
      - kind: Deployment
        name: webdav
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/any-user: "true"
        zaentrum.io/category: Productivity
        zaentrum.io/client-help: Connect to a WebDAV server with these details in
          your file manager, or add a remote of the type webdav in rclone.
        zaentrum.io/description: A shared folder over WebDAV
        zaentrum.io/icon: folder
        zaentrum.io/manifest: '{}'
        zaentrum.io/mode: isolated
        zaentrum.io/passwords: "true"
        zaentrum.io/primary: webdav
        zaentrum.io/title: Files
      appVersion: 1.73.3
      description: A shared folder over WebDAV
      digest: sha256:3979468d3fcdd4c1a9d71b71aac9e85c0ba16bdebd31f42e6d7a87dfcee5ba0b
      name: webdav
      requested:
        ref: oci://registry.zae.test/charts/webdav
        version: 1.0.0
      version: 1.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: webdav
      rule: pinned-digest
      text: the image has no digest
    effects:
    - NetworkPolicy/zaentrum-addon-webdav-ingress admits only zae's API server and
      the addon's own pods
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: webdav
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    inputs:
    - chartValue: '"10Gi"'
      path: storage.size
      state: chart
    - path: password
      state: unset
    objects:
    - kind: PersistentVolumeClaim
      name: webdav
    - kind: Service
      name: webdav
    - kind: Deployment
      name: webdav
    route:
      access: SignedIn
      mode: Isolated
      passwords: true
      url: https://webdav.apps.zae.test
    suggestedRoute:
      access: SignedIn
      mode: Isolated
      passwords: true
    valuesOutline: '{"storage":{"size":"x"}}'
    valuesSchema: |
      {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "type": "object",
        "properties": {
          "storage": {
            "type": "object",
            "title": "Storage",
            "properties": {
              "size": {
                "type": "string",
                "title": "Volume size",
                "pattern": "^[1-9][0-9]{0,3}(Mi|Gi|Ti)$"
              }
            }
          },
          "password": {
            "type": "string",
            "title": "Password",
            "description": "For a public addon. If set, every client signs in as the user webdav with this password",
            "writeOnly": true
          }
        }
      }
    warnings:
    - 'Deployment/webdav: the image has no digest (spec.template.spec.containers[0].image)'
    workloads:
    - images:
      - docker.io/rclone/rclone:1.73.3
      kind: Deployment
      name: webdav
      ports:
      - 8080
  reviewed:
    digest: sha256:3979468d3fcdd4c1a9d71b71aac9e85c0ba16bdebd31f42e6d7a87dfcee5ba0b
    ref: oci://registry.zae.test/charts/webdav
    version: 1.0.0
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-29T23:56:21Z"
  generateName: ledger-backup-
  generation: 1
  name: ledger-backup-d4gr8
  namespace: zaentrum
  resourceVersion: "1255"
  uid: adf91018-36d2-4649-84e4-b16d6c6fc8da
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
  backup:
    addon: ledger
    addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
    bytes: 1624
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: adf91018
    installation: c61c853b
    revision: 1
    time: "2026-12-29T23:56:33Z"
    version: 1.0.0
  downtimeSeconds: 8
  generation: 4
  message: created backup adf91018
  phase: Succeeded
  since: "2026-12-29T23:56:47Z"
  stoppedAt: "2026-12-29T23:56:32Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-29T23:57:56Z"
  finalizers:
  - zaentrum.io/backup-task
  generateName: test-
  generation: 1
  name: test-d5mxb
  namespace: zaentrum
  resourceVersion: "1946"
  uid: 843e3876-9fdb-4af2-bc70-ce5b20899410
spec:
  action: Restore
  addon: ledger
status:
  addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
  generation: 4
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: adf91018
      installation: c61c853b
      revision: 1
      time: "2026-12-29T23:56:33Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2026-12-29T23:58:07Z"
  warnings:
  - earlier restores saved newer data in the safety backups be9f850e; to use one,
    pass --backup
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-29T23:56:49Z"
  generateName: test-
  generation: 1
  name: test-gt4vx
  namespace: zaentrum
  resourceVersion: "1307"
  uid: 669ae96c-58dc-4d9c-9b9e-26b1f947219a
spec:
  action: Restore
  addon: ledger
  backup: "00000000"
status:
  addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
  attempt: 1
  error: the repository has no such backup of this addon; list them with zae addon
    backups, and restore one with --backup
  generation: 4
  message: the repository has no such backup of this addon; list them with zae addon
    backups, and restore one with --backup
  phase: Failed
  reason: NotFound
  restore:
    aborted: true
  since: "2026-12-29T23:56:55Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-29T23:57:02Z"
  generateName: test-
  generation: 1
  name: test-tg8vp
  namespace: zaentrum
  resourceVersion: "1887"
  uid: be9f850e-076b-464a-86d8-b444858a159a
spec:
  action: Restore
  addon: ledger
  confirmed: true
status:
  addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
  backup:
    addon: ledger
    addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
    bytes: 1624
    cause: Restore
    data:
    - pvc/ledger
    - postgres/ledger
    id: be9f850e
    installation: c61c853b
    revision: 1
    time: "2026-12-29T23:57:26Z"
    version: 1.0.0
  downtimeSeconds: 23
  generation: 4
  message: restored backup adf91018
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: adf91018
      installation: c61c853b
      revision: 1
      time: "2026-12-29T23:56:33Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2026-12-29T23:57:55Z"
  stoppedAt: "2026-12-29T23:57:24Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-29T23:56:56Z"
  generateName: test-
  generation: 1
  name: test-vrtmv
  namespace: zaentrum
  resourceVersion: "1355"
  uid: 2927e74b-d837-49b5-84df-fb93778fdf07
spec:
  action: List
status:
  backups:
  - addon: ledger
    addonUID: 7ebafeb5-d6fc-48ff-8c7e-0b43259c87c6
    bytes: 1624
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: adf91018
    installation: c61c853b
    revision: 1
    time: "2026-12-29T23:56:33Z"
    version: 1.0.0
  message: found 1 backup
  phase: Succeeded
  since: "2026-12-29T23:57:01Z"
