---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: -8ePDk-F0LW1Seph7Sd4jmzOQrABuoHYNtvPQ1aO7o4.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-38f995e3951eac86dc23bbd9bc3912d7-83273ad3bd4e6982-01
  creationTimestamp: "2026-12-30T00:30:53Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: zaentrum
  resourceVersion: "1910"
  uid: 91640bb9-82d4-4916-9235-e1ee5eafdd24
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
    name: zaentrum-addon-ledger-values-tof5oh3tfq
    targetPath: token
    valuesKey: token
status:
  backups:
    dueAt: "2026-12-30T03:00:00Z"
    last:
      addon: ledger
      addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 99ef6d0c
      installation: 2b2903c3
      revision: 1
      time: "2026-12-30T00:31:13Z"
      version: 1.0.0
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-30T00:30:54Z"
    message: 5 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-30T00:32:32Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T00:31:37Z"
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
    installedAt: "2026-12-30T00:30:55Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 2d6514f4d89854df
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: e3027e2ae404f3f4
      kind: Secret
      name: zaentrum-addon-ledger-values-tof5oh3tfq
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-tof5oh3tfq
      targetPath: token
      valuesKey: token
  jobs:
  - finishTime: "2026-12-30T00:31:00Z"
    name: ledger-migrate
    run: 497e29b7e76a814b9e8fb612a23a9bd1
    startTime: "2026-12-30T00:30:55Z"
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
  - createdAt: "2026-12-30T00:30:53Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2026-12-30T00:30:54Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-ledger-generated
  - createdAt: "2026-12-30T00:30:53Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-tof5oh3tfq
  volumeClaims:
  - ledger
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 1:admin
    zaentrum.io/request: qHBBXjkm93i7MMOZVEymdR31BQE-cHJHf41MdV4SITE.1
    zaentrum.io/traced-generation: "1"
    zaentrum.io/traceparent: 00-f30bce79b71375caf381b72f20f82b04-279e5a6a929580d9-01
  creationTimestamp: "2026-12-30T00:32:42Z"
  generation: 1
  name: webdav
  namespace: zaentrum
  resourceVersion: "1956"
  uid: 88fd04d9-881e-4a4f-a2a7-004f595efb7d
spec:
  chart:
    ref: oci://zae.alt/builtin/webdav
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
  - lastTransitionTime: "2026-12-30T00:32:42Z"
    message: 'webdav 1.0.0 is planned: 3 objects, 3 added, 0 changed, 0 removed, 0
      images replaced'
    observedGeneration: 1
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-30T00:32:42Z"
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
        ref: oci://zae.alt/builtin/webdav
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
    ref: oci://zae.alt/builtin/webdav
    version: 1.0.0
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-30T00:31:04Z"
  generateName: ledger-backup-
  generation: 1
  name: ledger-backup-xx7vv
  namespace: zaentrum
  resourceVersion: "1281"
  uid: 99ef6d0c-d5b6-47ae-84ce-44d866945ee5
spec:
  action: Backup
  addon: ledger
status:
  addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
  backup:
    addon: ledger
    addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
    bytes: 1624
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: 99ef6d0c
    installation: 2b2903c3
    revision: 1
    time: "2026-12-30T00:31:13Z"
    version: 1.0.0
  downtimeSeconds: 12
  generation: 4
  message: created backup 99ef6d0c
  phase: Succeeded
  since: "2026-12-30T00:31:29Z"
  stoppedAt: "2026-12-30T00:31:10Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-30T00:31:37Z"
  generateName: test-
  generation: 1
  name: test-5c7xj
  namespace: zaentrum
  resourceVersion: "1376"
  uid: 3bc609aa-1259-4965-be3d-ecab25eefe7e
spec:
  action: List
status:
  backups:
  - addon: ledger
    addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
    bytes: 1624
    candidate: true
    cause: Request
    data:
    - pvc/ledger
    - postgres/ledger
    id: 99ef6d0c
    installation: 2b2903c3
    revision: 1
    time: "2026-12-30T00:31:13Z"
    version: 1.0.0
  message: found 1 backup
  phase: Succeeded
  since: "2026-12-30T00:31:42Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-30T00:31:32Z"
  generateName: test-
  generation: 1
  name: test-nn4js
  namespace: zaentrum
  resourceVersion: "1329"
  uid: 4569f4f0-aaf9-4119-a426-910d41b97338
spec:
  action: Restore
  addon: ledger
  backup: "00000000"
status:
  addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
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
  since: "2026-12-30T00:31:36Z"
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-30T00:32:34Z"
  finalizers:
  - zaentrum.io/backup-task
  generateName: test-
  generation: 1
  name: test-wncgk
  namespace: zaentrum
  resourceVersion: "1946"
  uid: 31d5adc6-849f-4802-8063-27673e796f44
spec:
  action: Restore
  addon: ledger
status:
  addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
  generation: 4
  message: waiting for the plan to be confirmed
  phase: Planned
  plan:
    backup:
      addon: ledger
      addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 99ef6d0c
      installation: 2b2903c3
      revision: 1
      time: "2026-12-30T00:31:13Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2026-12-30T00:32:40Z"
  warnings:
  - earlier restores saved newer data in the safety backups e25b3790; to use one,
    pass --backup
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumBackupTask
metadata:
  creationTimestamp: "2026-12-30T00:31:42Z"
  generateName: test-
  generation: 1
  name: test-zlvqh
  namespace: zaentrum
  resourceVersion: "1899"
  uid: e25b3790-9749-42fe-b71c-50ceb8dc1011
spec:
  action: Restore
  addon: ledger
  confirmed: true
status:
  addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
  backup:
    addon: ledger
    addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
    bytes: 1624
    cause: Restore
    data:
    - pvc/ledger
    - postgres/ledger
    id: e25b3790
    installation: 2b2903c3
    revision: 1
    time: "2026-12-30T00:32:06Z"
    version: 1.0.0
  downtimeSeconds: 22
  generation: 4
  message: restored backup 99ef6d0c
  phase: Succeeded
  plan:
    backup:
      addon: ledger
      addonUID: 91640bb9-82d4-4916-9235-e1ee5eafdd24
      bytes: 1624
      cause: Request
      data:
      - pvc/ledger
      - postgres/ledger
      id: 99ef6d0c
      installation: 2b2903c3
      revision: 1
      time: "2026-12-30T00:31:13Z"
      version: 1.0.0
    deployedVersion: 1.0.0
    replaces:
    - pvc/ledger
    - postgres/ledger
  restore: {}
  since: "2026-12-30T00:32:33Z"
  stoppedAt: "2026-12-30T00:32:04Z"
---
apiVersion: v1
binaryData:
  chart.tgz: H4sIAAAAAAAA/+xaX2/jNhLvsz7FwFvg2iKW5fxtBexDLrvtFbd/jKTdPiz2Gpoa22woUiUpe71OvvthSEmR5ORyh27T3tYDBHI45HBIzvxmhtIKpxlbjs4WzLh4zXL52cenJEmS48ND/0ySpP8c7++P69+hfbx/cHL8GSS/gy5bVFrHzGfJb56rv7j/E2KFeIPGCq1SWO5HiuWYQjCKKEPLjSicZ56CXTCDGcy0zNCAXqKBn3D67PRN5NYFpsCKQgrOqHu0rGWO4yROIlYUzSyDcXxyEB8MooWmuRbOFTYdjQyXWmGszXzEdZ4zldmq7WeLZok/V5YaMaW087PYNAL4wFA5U+ax0COWZX4GZ0oc9HiFETkz62ZxXa4TTmIK3wqJtsf6r3ehO0xw6h+69VicOZxr0mVidFZyJ5bCrftrUethadHcs5ycKTFD61IYbG62mDrDFITVkjnM+hvBrF1pk9l7JHMpULnhAmWRwplWCrkDp4FV6wR/HAZWwi3ALdAiZOiYkBaEgrUuDcyERMiZYnM0e6ANsCwDBgZz7RD0jIYBGU11GDSwOv/oj3aIvxhVXnX+/PTZy+dxnv0eczyE/0fHxz38H58cHu7w/zHoSYV50WuFDagpYDB5c7YXXD1roxxM18AUlCrXmZgJzOBt8Nx3X/yvSP5lDM+XaNZAMAerhc6jDwyBZblwFjhTYJBle8AXTM0RmMogQ4kOgUnpMcbG8ELkwgHjHK0NKGW0RBCEMcyBoEZNWLSOo+gazjy4wTX8Q6+ABpZugcpR2EIL19H1cDj0f9E1nMLU6JUlCHMapLAu6KBXSmqWwTXB5t8sWDFXQ6EgjOliX1g3QSAvjQTqUONvUBAZX4QN4Aa9ElpVcik+QsHmGMP3dCI15NOxOLi0BfLY6NJh3IJ0QvRLr8oEdSHRw7QuSXXaJV361V+g8xgsVFE6uKzHX/oF5uwKPdeHUyjKqRQ8rpdC+wUGfy2FQeu7ee0vw6EGCX5lzTpnRueA/qRDbNmrN5YiBpdlhhlcR9FPlaa36jT750xpXZjt8txHkeGPFs0lLJCRxdKkBmelRet1w9CbOZCMX4FwMfywQLIk45qOToNBRcOF8qJDaI8oesZwqtZQ6GotZIy8CoW1Yfoh3gr3wGraBWDAZWkdmups1UwbjhZeoVtpczXRUnCB9s8U5CpfdJgXlCzYUYaF1Osc1ccrBx7A/8PDcT//Pzoan+zw/zFosxkSWCrt4Iv4DZMl2rjOBr+MCbNubiLqNGNCwsAthG3cSIo2XNUwSL7ocd5CWRBQYuZRLLiJcJCX1sEUm/w09XjGisLGmc6ZUOSPQWaYiSTyhdY2wFI9DshRB7V+qDL62a5nSORoOY6uhMpSeNYYdpSjYxlzjOqHTsVDmEqNBn0pY1MYRwDWGcrY18QBCMXOOQa8JjZK5E6bwM6Z44sXbIrShgYgPVplR+1qVfeWKkSyM7I/FqDW0PNKp3NC9As0S8HxNOD7D/oKqfRg0mLVExWbSqy6vRDqynb5tIE+n++bQCxyNsdJKeUFLdhZ2uMwps+51ZmkGR+z49vuAMNqrzcbiOEafi2pGGjxW6d4T4NFXhrh1mdaOXzvbmc0pTq1r7Q619qFGNhl/egLqeOjo4PDLuM7o8uiz5n9x+Yzn454LF+n8NrP+VJYf+5NX4uc67yYGE0R4lbRxnxK5USOz3DGSukqNtfKMaHQtPay3rQQCFty/PanMMg0v0JDhVvoUj1S2uVwq3PaFN9w40vFxrbM3LZVo9m85/baWuZ32zgiq+21DYcsy8zT9Ovk62SLxbWaifnTrXZ871OApyMyuqFB67TB4Vejr76CJ7BaoEECAyhVwfiVBQZTxq/KAlYLyrSqBMGUym5Jztn7YUgQhtO1Q/uUzvMYnlTg4shPfDjH9xwxBPQsnAgVqYfwT/H3jtAKLGsnaTKclhHXc1NS9HRr41AtvzU639508qBznHUZRB146uuC0uJ9kw8p7aqW/7SVM20LUb0FFNq4LbsIelCK31OxMdqJNi6F3tFToiQUWjsxeopdoY4XF2S8LoVN4QeT+O5qCjRCZxfItaLs9qjFlGKJv0GyUMIJJp+hZOtG/kHSmWCGfM1lT3hh8MLpon9UViIWKWxso+tNZx+sLikX7A6rc9UUNrwoU9hP8j3IMfeXQ8eHL0VXZ0nFDnWuu+wfHXf73IuQRExKvZoYsRQS5/jcciZZuNZqx4Lbg3ut5JrQzVeIa+sw72ErEWcFmwopnOgvDiAzukjh7eD0xYvBuxZvqWWZ40sKVluGtgmWRuiyBz66TZhbpAFv6qUGAXfAZA+UCsI961C5N37EmWQip82m56uWa938iVLyR6Wt/L9Y8o/9HuCB/D/ZP0l6+f/heH93//8o1Ln/r1PlyV1u83DWHG5hXuoMLXn9ObLsJyMcvlYcvf/3ULBBvzq9c9r4pIZylyrGVm2xFR+wnTT+0fv2qdCW/4dc5KNCwIP+Pz7o+//xfrLz/8egrcqvndTeCQ6h3LsfDerG87MXr189/3lyenHR1HzT40NUvO3HrQz0j96KvyTd4f/+kuBjAsCD/n+wFf9PTvZ3/v8YdI+Lext4OOJ3r766d1WtMvKO8rGoqsXqX8fMHN2kqdV2YPBIVPn/ssq2+AJzFv9itfqIczzg/+PkqP/+93A83sX/R6FNBDD4PJz7IIUBOV86GpEFDCtr0GY+ygybuWFyMgptTwZ7NM6tC6RBevoLchfaCqMLNE6gHaSw8e49qJL4puHuoaFdOOkZF9WYhnOH4CBcfMBOS0u6dUaoeSOjO0OobcCP7/QomHNoFPX519vx8Jt3b5PhN+82yd7BzRcvxfV34voH8eXntzep9a1EeN4EWYM6kbpr1T29bnWa1IMaVuvzI+rwrTbAqney4QVtDN/PwKLb67xj9a9j/Bc5rPWWtvrcpvp0R9jmJe3tfKtQscn1oHXZQyu7iXYp2qdHXfz/fT4AfSj/S/b7+L9/fLC7/3kUqu9cKJkTHzCFcfKd2Pn5jna0ox198vTvAAAA//9fAeAbADIAAA==
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-30T00:32:42Z"
  labels:
    zaentrum.io/addon: webdav
    zaentrum.io/stored-chart: "true"
  name: zaentrum-addon-webdav-chart-65a41c268c5d7cdbc8f94745-3979468d3fcdd4c1
  namespace: zaentrum
  resourceVersion: "1955"
  uid: 0abab4b0-62b7-451b-a95c-de929b0c3ff3
