---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: r_-KBhBblPdrrleyPPweNwN5E5fskS-8Z9v0urzdva0.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-17ca3e43cb24e87dd0d859efabeb4fcb-bbf5597c84fc5635-01
  creationTimestamp: "2026-12-31T03:55:42Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: zaentrum
  resourceVersion: "1978"
  uid: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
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
    name: zaentrum-addon-ledger-values-v6uxzrqouf
    targetPath: token
    valuesKey: token
status:
  backups:
    dueAt: "2027-01-01T03:00:00Z"
    last:
      addon: ledger
      addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: a3f54d0e
      installation: 81911c24
      revision: 1
      sequence: 1
      time: "2026-12-31T03:55:58Z"
      version: 1.0.0
    volumes:
    - measuredAt: "2026-12-31T03:56:02Z"
      name: ledger
      totalBytes: 97793294336
      usedBytes: 38967377920
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-31T03:55:43Z"
    message: 5 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T03:57:02Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:56:17Z"
    message: the NetworkPolicy blocked a connection from the operator
    observedGeneration: 4
    reason: Enforced
    status: "True"
    type: NetworkIsolated
  history:
  - changedBy: admin
    chart:
      digest: sha256:79d5b16cdde95404c578e845934262f194d5f08a492d284275e16c001ee2acfe
      ref: oci://registry.zae.test/charts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T03:55:43Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: eceefc2ee5c0dcea
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 76bb1e9cbc8e9b8c
      kind: Secret
      name: zaentrum-addon-ledger-values-v6uxzrqouf
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-v6uxzrqouf
      targetPath: token
      valuesKey: token
  jobs:
  - finishTime: "2026-12-31T03:55:48Z"
    name: ledger-migrate
    run: 3bbf227fe98edf0d56d191258baa1262
    startTime: "2026-12-31T03:55:43Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:79d5b16cdde95404c578e845934262f194d5f08a492d284275e16c001ee2acfe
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
      digest: sha256:79d5b16cdde95404c578e845934262f194d5f08a492d284275e16c001ee2acfe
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
    digest: sha256:79d5b16cdde95404c578e845934262f194d5f08a492d284275e16c001ee2acfe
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
  - createdAt: "2026-12-31T03:55:42Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2026-12-31T03:55:43Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-ledger-generated
  - createdAt: "2026-12-31T03:55:42Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-v6uxzrqouf
  volumeClaims:
  - ledger
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 1:admin
    zaentrum.io/request: BZe7DGSILdJbGdBiqQgCrJOC4BEC3Yi9Qht20XT5-DQ.1
    zaentrum.io/traced-generation: "1"
    zaentrum.io/traceparent: 00-04594a85149f12eb2618a46c9a456f08-6bbc1d38d7f3216d-01
  creationTimestamp: "2026-12-31T03:57:32Z"
  generation: 1
  name: webdav
  namespace: zaentrum
  resourceVersion: "2047"
  uid: f1350d37-33e6-40e0-8b24-1ac49d0cbe80
spec:
  chart:
    ref: oci://zae.alt/builtin/webdav
    version: 2.0.0
  route:
    access: SignedIn
    mode: Isolated
    passwords: true
  suspend: true
status:
  backups:
    dueAt: "2027-01-01T03:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T03:57:32Z"
    message: 'webdav 2.0.0 is planned: 4 objects, 4 added, 0 changed, 0 removed, 0
      images replaced'
    observedGeneration: 1
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T03:57:32Z"
    message: not installed
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: Ready
  message: 'webdav 2.0.0 is planned: 4 objects, 4 added, 0 changed, 0 removed, 0 images
    replaced'
  observedGeneration: 1
  phase: Planned
  plan:
    appImage: docker.io/library/httpd:2.4.72
    changes:
      added:
      - kind: ConfigMap
        name: webdav
      - kind: PersistentVolumeClaim
        name: webdav
      - kind: Service
        name: webdav
      - kind: Deployment
        name: webdav
    chart:
      annotations:
        artifacthub.io/changes: |
          - {kind: fixed, description: "An interrupted upload keeps the old file. Apache replaces rclone, with the same files and passwords"}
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
      appVersion: 2.4.72
      description: A shared folder over WebDAV
      digest: sha256:9c78d7e04c8334de8922c3cbb663c2857092a2e360dde22412ffb2d98cdbfe1f
      name: webdav
      requested:
        ref: oci://zae.alt/builtin/webdav
        version: 2.0.0
      version: 2.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: webdav
      rule: pinned-digest
      text: the image has no digest
    - id: route-changed
      index: 0
      list: effects
    effects:
    - the addon is isolated, for any signed-in user, passwords allowed for other clients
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
    - chartValue: '"256Mi"'
      path: memory
      state: chart
    - chartValue: '"docker.io/library/httpd"'
      path: image.repository
      state: chart
    - chartValue: '"2.4.72"'
      path: image.tag
      state: chart
    objects:
    - kind: ConfigMap
      name: webdav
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
    valuesOutline: '{"image":{"repository":"x","tag":"x"},"memory":"x","storage":{"size":"x"}}'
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
            "maxLength": 255,
            "writeOnly": true
          },
          "memory": {"type": "string", "title": "Memory limit", "pattern": "^([1-9][0-9]{2,3}Mi|[1-9][0-9]{0,2}Gi)$"},
          "image": {
            "type": "object",
            "title": "Image",
            "properties": {
              "repository": {"type": "string", "title": "Repository", "pattern": "^[A-Za-z0-9][A-Za-z0-9_.-]*((:[0-9]+)?(/[A-Za-z0-9_.-]+)+)?$"},
              "tag": {"type": "string", "title": "Tag", "pattern": "^[A-Za-z0-9_][A-Za-z0-9_.-]*(@sha256:[a-f0-9]{64})?$"}
            }
          }
        }
      }
    warnings:
    - 'Deployment/webdav: the image has no digest (spec.template.spec.containers[0].image)'
    workloads:
    - images:
      - docker.io/library/httpd:2.4.72
      kind: Deployment
      name: webdav
      ports:
      - 8080
  reviewed:
    digest: sha256:9c78d7e04c8334de8922c3cbb663c2857092a2e360dde22412ffb2d98cdbfe1f
    ref: oci://zae.alt/builtin/webdav
    version: 2.0.0
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T03:55:50Z"
  generateName: ledger-backup-
  generation: 1
  name: ledger-backup-l4gwr
  namespace: zaentrum
  resourceVersion: "1234"
  uid: a3f54d0e-791c-4356-8d39-3218e7201467
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
  backup:
    addon: ledger
    addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
    bytes: 1624
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: a3f54d0e
    installation: 81911c24
    revision: 1
    sequence: 1
    time: "2026-12-31T03:55:58Z"
    version: 1.0.0
  downtimeSeconds: 6
  generation: 4
  message: created backup a3f54d0e
  phase: Succeeded
  since: "2026-12-31T03:56:08Z"
  stoppedAt: "2026-12-31T03:55:57Z"
  volumes:
  - measuredAt: "2026-12-31T03:56:02Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 38967377920
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T03:56:10Z"
  generateName: test-
  generation: 1
  name: test-gt4lz
  namespace: zaentrum
  resourceVersion: "1283"
  uid: 2582f970-ae14-4458-92de-1f608f06ae79
spec:
  action: Restore
  addon: ledger
  backup: "00000000"
status:
  addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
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
  since: "2026-12-31T03:56:14Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T03:57:22Z"
  finalizers:
  - zaentrum.io/backup-task
  generateName: test-
  generation: 1
  name: test-hjcwm
  namespace: zaentrum
  resourceVersion: "2038"
  uid: f099fbf4-b82d-4219-b446-344c8449adb7
spec:
  action: Restore
  addon: ledger
status:
  addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
  generation: 4
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: a3f54d0e
      installation: 81911c24
      revision: 1
      sequence: 1
      time: "2026-12-31T03:55:58Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2026-12-31T03:57:31Z"
  warnings:
  - earlier restores saved newer data in the safety backups 1254a7bc; to use one,
    pass --backup
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T03:56:15Z"
  generateName: test-
  generation: 1
  name: test-vqvds
  namespace: zaentrum
  resourceVersion: "1326"
  uid: 51981f60-8ae5-4773-be1d-62737d82a39c
spec:
  action: List
status:
  backups:
  - addon: ledger
    addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
    bytes: 1624
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: a3f54d0e
    installation: 81911c24
    revision: 1
    sequence: 1
    time: "2026-12-31T03:55:58Z"
    version: 1.0.0
  message: found 1 backup
  phase: Succeeded
  since: "2026-12-31T03:56:18Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-31T03:56:19Z"
  generateName: test-
  generation: 1
  name: test-zm5cq
  namespace: zaentrum
  resourceVersion: "1966"
  uid: 1254a7bc-648c-4605-b83b-4356b44b49ae
spec:
  action: Restore
  addon: ledger
  confirmed: true
status:
  addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
  backup:
    addon: ledger
    addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
    bytes: 1624
    cause: Restore
    data:
    - pvc/ledger
    - postgres/ledger
    id: 1254a7bc
    installation: 81911c24
    revision: 1
    sequence: 2
    time: "2026-12-31T03:56:44Z"
    version: 1.0.0
  downtimeSeconds: 16
  generation: 4
  message: restored backup a3f54d0e
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      addonUID: 7e032399-47c5-4957-9b7d-b3c5ad81fef6
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: a3f54d0e
      installation: 81911c24
      revision: 1
      sequence: 1
      time: "2026-12-31T03:55:58Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore:
    accepted: true
    recoverable:
    - postgres/ledger
    started: true
  since: "2026-12-31T03:57:21Z"
  stoppedAt: "2026-12-31T03:56:43Z"
  volumes:
  - measuredAt: "2026-12-31T03:56:49Z"
    name: ledger
    totalBytes: 97793294336
    usedBytes: 38955536384
---
apiVersion: v1
binaryData:
  chart.tgz: H4sIAAAAAAAA/+xbe3MbuZHP3/wUHe7eyV6TQ4p6eMNKvKeVbK/qJEsl+VF1jiOBgx4OIgwwC2AoUxK/+1UDM8MZSj4lFa9clxVcLkl4NBqNfvy6QV7ihLPZYDdlxkVzlsk/fP02HA6H25ub/udwOFz9ub65/bz6PfSvjzbXR3+A4W/Ay61WWMfMH4b/8l6rh/t/0lgu3qOxQqsxzEYdxTIcQ1CKDkcbG5E7P7gDNmUGOSRacjSgZ2jgA072dt533DzHMbA8lyJmNL0zq2iOomE07LA8r3fpjqLN6Pmo20k17ZU6l9vxYEA/ecRyFqcYaTMdcB3bwSjaHGSa0/8zzmZR6jLZYUpp5/ex4w7AFUPlTJFFQg8Y534PZwrsrozlRmTMzOvjtUedcBLH8EpItCtD/7Ac2stETPPDtJWhmDmcauLl2GhexE7MhJuvnkXN+4VF84XjZEyJBK0bQ/d6cWtQcxyDsFoyh3xVEMzaS224/QLlWApUrp+izMewq5XC2IHTwMpzgkVDp74ULgWXokXg6JiQFoSCuS4MJEIiZEyxKZoeaAOMc2BgMNMOQSe0DEhtysughSaWWmHUAWDGiYTFLi0mnp+UqSnaMdx0AAD6cH0hFB9DIj4j70Hrero7CoRyaEyRO+RQ5FIzDheIufWbask9dxHseF0Dg7lkMdpy/159LLAsQz/XAlMcarF1F51vbbZfrZX+/+Tlzt7hyyjjv8Ue9/j/0cbG+or/X3++sfHo/x+ifVd6vM6RwtqlKWBw/H63FwydN30cTObAFBQq01wkAjl8LO3ol7dvj+HUe4ZPT/55r/40gpczNHMglweXqc46VwyB8Uw4CzFTYJDxHgRn4A2So0SHwKQMVhrBgciEAxbHaG3wWEZLBEH+hjkQ1KnJL82jTucGdr2jgxv4RV8CLSxcispREEMLN52bfr/v/3duYAcmRl9acmdOgxTWBR70pfIe5oZc6JoFK6aqLxSENW0/GDwMucO4MBJoQuVUAoPI4jQIIDbomdCqpEvREnI2xQj26X4q90+X5ODc5hhHRhcOo4Z7J+9+7lk5Rp1L9L5NF8Q6SUkX/vSn6Ly/EyovHJxX68/9ATN2gX7Uh1bIi4kUcQRvyT+GMEAyA4O/FsJg8LH+BOfBtQQq/nT1WROjM0B/2yHW9CrhUgSJZcGRw02ns6Mq/107aRZEqpWcwyVtLPy1xjrLSRl6YLVnYaZlkSEoRG7BaJ1Bog1MtEsj2HekT0o7mJD7t0WGPCqVwUJWWBfuVy9NgjlgHScy7PnjlMtJ8oGhNQvBIAL+AZoahESIysJ5tLfz/rwH5xFns8RGPwSxnEdXDPsGrdMG+9RpPEfe7KJO50N5Xcs76YXIFCRvMCksRS78tUDrbBCzZPGFn3V+4sNt/51Fcw4pMo4mMBUT3K+XOw0GFR1TqEDeI5wOgYgIdtQccl1eIdlhXCKCyib9Em+AXvqFRWAQy8I6rxyk1irRhm7vDbpLbS6OtRSxQBt1Om9Tuj3PTsosTBAVOLQUun0cLp1LwIxBcfZwIpjqAd1AHau9XtoUOYiMjOTfJ0L/tq2M/w6znKCiHcRaJWKasfzrZYP3xP/Nja3RSvzf2hhuP8b/h2it/G+9E4D1rteBQ5Z3MnSMM8coz2rnhmUnSc9FNq3A+fV1n8Jt9J7JAm0di2Cx8MO5EcolsPYf9q9qDbrfH++cnn44Otnrwg2kzs/m0I8FDFyWDwofEep0LVBHVVP7DnbgQkiJvPKIEtkMLRBkKFQiVHAJIYjYHlymIk5B6TLseBdm0eccAE4XcRo29qfyeRNAIhSHAZ0X+j5jSaBPooC10pe7LP/JtzX4I/QVXqJpUaHenLkU1jyVQdvnr0EfP2MMJoN+AtcLeAb/6fcNHZ5QQFG5CAz56YPCmoHUMZODgK5Gg4lQYSb0914dnbx8fXL07s2eJ3LFsCRC5t0BWP7RvDjjoZXNpXAHFAC79C/LszOckbQKJT5zYFIw66HS2YRZEftf1VmsDZa/+ghNv14te6/OPChghdNCcfwMlPRxNjtLLHBhyuhkIRMZhTeHaiaSbnXRf95PDjUvJMIfr68hgsXiLPN/v/DDAAea8XJGewKEH9ZjzXIosjpQHVRkX9ylXSQCVPDj8MdhqW0nyIXB2NkS0yDsoXVChZgfjuDjXx2RYoJNBq0NKhbg8RvSnutreFJZSZV8P40IFpbbv7O4y5RWImbSrzhSDRpv9QUq68sHvvetYTG+VGwiEY6SxPftYcIK6U4KRXBkTwS19EPHghPuv0u99tjsQMcXez+HQanjC+sHXhqjzYGewiA3Oh5YlMkg4YNR2H+eow1+gwBCMqCLjMhewuIdzkt2dlNmCDi9e/uq/2Mp6Ey4k4BhftZ8DpW8A/J1dFRvqvg5RgyC54EY6AR+hP8WP0e3KL0SKPmpuELY3tra2A5cigwJT20Mwxa/hCsjdnbJiPq7WjmjJSjdj6mjZKTMfeISInLtwUeipdSXnh1TakbAO4xzQqpWMpuGNCTAyEoJ3Es120+gZPTsEF2qOUQ1lX7MCJtJOQ83ouMiQ+VOtHbBEwX13fOTtZnDoLKDHeLoaIbGCI7wRissB04CPvfJEkclSuf250FN5MUtorRTRXiPzSoFBDjyxRYL+2TJ5QUD1Cv3g4ELS9rIy1HfWS18xVQcpgk1hVdeOPaVMNbBaZHnZDB7y6pO3bcfawVkCx8Ed+lffoBSl/6y1KVyo/2pIs9DqBsqyA1tx1tOvydgAewULiXthp/J2zU6vVE2glPoJbC9NC0fwVauYMak4L6y12ABpcXlntVU/Jwb6Pvs6kzpGTPzJ2sNUL/2tElh6blu3ao3JShUzuIL0swJiy+KnDTXIAVFia20olClv6oc3iFzcQqbw0342+DZX1tyrANxCB6XupCc8qpLIxy5T6HAp24hcWJVvlUldvV8lueUg3Cyl1adrgoA0F0RBNkqKtc/oY3XnnZf1MIrbXGztHLy8y8eE4I72y38zzGXek7u5qslAPfh/9Fw9f1na2v0+P7zIK10fxTOvgxHaFLChISuW6brBqVoFqiqwheZuXcktrRx5L5uFaoDwoUCywTr14lxqKPkuY24zpjwPiPQDDv5ikuqdQmsqnUE7bBb8Ve6v2Y+QyQHdVKzVyv2l7Mam2NMnQb9U5Ydw7rPcQxzOJ2PQ5rgH7tOMFToaBil97VhOCNXecAmKO24dEgszxuPTpWpldMbrFCTrZWrawEqDv1Y4XSmC+UIEooYd0JFz0PDMSRM2ir6oweG5bQDoS5se5wE6EspqyoQ+WrKcSHlKR3Y2WWMWh1Z8rxMJaLldIB+KWuPwm/g10I7bI6vBLE7OizGhRFu7j3/Z7fc0RRqx77RihBSqHq2h975ZzTCgZvtgddGF/nqSPJ/du/6ArQvYc3HcOT3PBTW33s912Ic6yw/Nppi2JLRWn1KTB5QbDkca+WYUGgasqyE5jF6g4yX/hi6JMzyzkLhy2CurfAAbrEY3xp2bAoL/1xYa5iZ2jF8tGkP+tgLuWKV1X9qzLsXKAVFm70yOmsemM5gvYqcYNIeoNayv/ZurbunlmvT1LNV+azQrsV5rI0bL/O48vqRcaHQ2mOjJ9gm6uL8VMcX6MZwnfvFRH7RmpOjEZqfYqwVt2PYagxKMcN/gbJQwgkm91CyeU1/Y9jaIMF4HssV4rnBU6fzVRlbiZiP4drWvC5acrC6MDGuyLUqKY/hOs6LMYyGWQ8yzPyj9fbmoWjzLCnxosnVlOvr0sArfQkDsFhAc+UXLZoao2Tm2IiZkDjFlzZmkoVX3qbvWl7nkZJzskb/ojW3DrMVX0AtZjmbCCmcWD0yADc6H8PH7s7BQbep+uEx4ZCc6y31uw76Rz68B94bHzOXjkP2tLh7cqixtqdfMfzCbJfl7akuqzUmcHaHvwhbNAjGVU1vXNENNnfbP1c1gtAwy918TxhSIHGFPsNe1YBqZZ2ahpZTILaE0d97NnclExkpFP180+LhW8Og3227hf/zWfy1Pwd2D/4fjp4PV/D/5vrosf7/IO3O+v/xXYZ7P2oO7+6HmiMBiu4JMv7BCIdHKkbvT1diTR1jKnjntPGopoFayr6IfE8TNH5ruf27tFv2H6DaV3UB99r/+i37317ferT/h2i3Mr8mrr/TOYR07/6Xweppr074JtubqOKmETdA/reWw++13WH/vkjwNR3Avfa/ccv+nz9/rP89SPuCiXsduD/it0tf7VpVI1m/I0nPy5y8/NMxM0V3XGfEj/7ggVpp/7MSbcUpZiz6u9XqK+5xj/2Phhubt/D/8DH+P0i77gB0vw/33h1Dl4xvPBiQBvRLbfAf2zUscf3h80Ho+67bo3VuniMt0pO/Y+xCX250jsYJtN0xXHvz7pYgvu64e2noF076gdNyTT1yB+FAXFxhq6dB3Toj1LSm0d4h5Dbg17dm5Mw5NIrm/O3jev9Pnz4O+3/6dD3sbSyeHIqb1+LmrXj6/bKGWhVCws9FoNWtgNRdp17ha8nTcbWoHmp8u4EmvNIGWOOzJVpFsJ+ARddrfaLWP8f472Owxmdyyy9blJ+aFLb+SO5yv4x9PkA1dWl3DKOtrbr/MmRyct5tFNWqs4biHp301hEbhzsMJUBfK6SBppyfNAQ96m0sDsVNS/SjxWuSebWhL2b/U/q0n/1D2rQsn993mpPlzJWzfNzp/w/rXxHny1/Pov6nH548GfsDPXv605NBe+zZ02dPf6oPGHhn0/uYeMumX9797Nb2/2VTNtraHn9k/cQLdntz4Xdta3CH/j9i8t9Da8f/3+YLoPfh//XN1e//jLY3Nh/j/0O0quZGYF5c4RjWh69Fp3rFGW1tH4pOeGsMz+KlyxsD1/EFmkjogRQTw8x8UD1ROjZtfMvzWx/wsT22x/bYHtud7X8DAAD//7M9SRwAQgAA
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-31T03:57:32Z"
  labels:
    zaentrum.io/addon: webdav
    zaentrum.io/stored-chart: "true"
  name: zaentrum-addon-webdav-chart-0af5c6d98211f1db44846c24-9c78d7e04c8334de
  namespace: zaentrum
  resourceVersion: "2046"
  uid: b6c44891-6b83-4882-b3a5-55d3c4b7a69e
