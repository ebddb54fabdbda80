---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: zsiM0KxzycEqOfhEhrr5o_crPk_bpU4n8Ad9aU06_8Q.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-bcdb1d122e9abdce3d09001b895e69dc-873d47a491b90864-01
  creationTimestamp: "2026-12-31T23:24:35Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: drafts
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1084"
  uid: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0
spec:
  chart:
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - drafts-staff
  suspend: false
  values:
    accounts: admin
    host: books.example.org
    image:
      tag: 29.0.0
  valuesFrom:
  - kind: Secret
    name: zaentrum-addon-drafts-values-dca56cw7rz
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: drafts
    ready: 1
    reason: the rollout has not started
    rollingOut: true
  conditions:
  - lastTransitionTime: "2026-12-31T23:24:37Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T23:26:31Z"
    message: 'Deployment/drafts: the rollout has not started'
    observedGeneration: 4
    reason: Progressing
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:24:41Z"
    message: 'cannot check whether the NetworkPolicy is enforced: the operator does
      not run in the pod network'
    observedGeneration: 4
    reason: Inconclusive
    status: Unknown
    type: NetworkIsolated
  - lastTransitionTime: "2026-12-31T23:26:31Z"
    message: 'Deployment/drafts: the rollout has not started'
    observedGeneration: 4
    reason: Progressing
    status: "True"
    type: Reconciling
  history:
  - appImage: registry.invalid/ledger:29.0.0
    changedBy: admin
    chart:
      digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2026-12-31T23:24:47Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: f2e86ebf26b98ec7
      kind: Secret
      name: zaentrum-addon-drafts-values-dca56cw7rz
    values:
      accounts: admin
      host: books.example.org
      image:
        tag: 29.0.0
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-dca56cw7rz
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:c885b04d4f0db1855b55216e965b10599858ce32d35ac6f3f3a73ee64f505438
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T23:24:41Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: f2e86ebf26b98ec7
      kind: Secret
      name: zaentrum-addon-drafts-values-dca56cw7rz
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-dca56cw7rz
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
    version: 1.1.0
  message: 'Deployment/drafts: the rollout has not started'
  observedGeneration: 4
  phase: Installing
  plan:
    appImage: registry.invalid/ledger:29.0.0
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/manifest: '{}'
        zaentrum.io/primary: drafts
      description: Draws keys in the ways that public charts do. The records name
        positions in its templates, so do not edit them.
      digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
      name: ledger
      requested:
        ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
        version: 1.1.0
      version: 1.1.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: drafts
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: drafts
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: drafts
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: drafts
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: drafts
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: drafts
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - chartValue: '"registry.invalid/ledger"'
      path: image.repository
      state: chart
    - chartValue: '"28.4.0"'
      path: image.tag
      state: set
    - chartValue: '"ledger.example.org"'
      path: host
      state: set
    - chartValue: '"admin editor"'
      path: accounts
      state: set
    - chartValue: "false"
      path: tls
      state: chart
    - path: adminPassword
      state: chart
    - path: token
      state: set
    - path: pepper
      state: generated
    - path: database
      state: unset
    objects:
    - kind: Secret
      name: drafts-account-admin
    - kind: Secret
      name: drafts-inputs
    - kind: Secret
      name: drafts-keys
    - kind: PersistentVolumeClaim
      name: drafts
    - kind: Service
      name: drafts
    - kind: Deployment
      name: drafts
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - drafts-staff
      url: http://drafts.apps.localhost:28790
    suggestedRoute:
      access: SignedIn
      mode: Isolated
    valuesOutline: '{"accounts":"x","adminPassword":"","host":"x","image":{"repository":"x","tag":"x"},"tls":false}'
    valuesSchema: |
      {
        "type": "object",
        "properties": {
          "image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}},
          "host": {"type": "string"},
          "accounts": {"type": "string"},
          "tls": {"type": "boolean"},
          "adminPassword": {"type": "string", "writeOnly": true},
          "token": {"type": "string", "writeOnly": true},
          "pepper": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},
          "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}
        }
      }
    warnings:
    - 'Deployment/drafts: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/drafts: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/drafts: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - registry.invalid/ledger:29.0.0
      kind: Deployment
      name: drafts
  reviewed:
    digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/drafts/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - drafts-staff
    url: http://drafts.apps.localhost:28790
  valuesSecrets:
  - createdAt: "2026-12-31T23:24:35Z"
    generated: true
    keys:
    - .random.drafts-account-admin_password
    - .random.drafts-account-editor_password
    - .random.drafts-keys_admin-password
    - .random.drafts-keys_app.ini
    - .random.drafts-keys_cache-password
    - .random.drafts-keys_cache-url
    - .random.drafts-keys_encryption-key
    - .random.drafts-keys_hashed-key
    - .random.drafts-keys_instance-id
    - .random.drafts-keys_salt
    - .random.drafts-keys_smtp-password
    - pepper
    name: zaentrum-addon-drafts-generated
  - createdAt: "2026-12-31T23:24:35Z"
    keys:
    - token
    name: zaentrum-addon-drafts-values-dca56cw7rz
  volumeClaims:
  - drafts
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: -Na89sPcR7hWNjtiGnFc6oDtSq8utouijdMeJTuwXuU.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-1f6fd2a764aa89856c95a9c3174b77e8-408ede222c998b18-01
  creationTimestamp: "2026-12-31T23:25:06Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1015"
  uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
spec:
  chart:
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - feeds-staff
  suspend: false
  values:
    accounts: admin
    host: books.example.org
    image:
      tag: 29.0.0
    tls: true
  valuesFrom:
  - kind: Secret
    name: zaentrum-addon-feeds-bind.postgres.feeds
    targetPath: database
    valuesKey: uri
  - kind: Secret
    name: zaentrum-addon-feeds-values-yq5talzdfm
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: feeds
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:25:12Z"
    message: 7 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T23:26:14Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:25:32Z"
    message: 'cannot check whether the NetworkPolicy is enforced: the operator does
      not run in the pod network'
    observedGeneration: 4
    reason: Inconclusive
    status: Unknown
    type: NetworkIsolated
  history:
  - appImage: registry.invalid/ledger:29.0.0
    changedBy: admin
    chart:
      digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2026-12-31T23:26:05Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: 91ac8be1c1bf57ab
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: 3bccc5e382f37a82
      kind: Secret
      name: zaentrum-addon-feeds-values-yq5talzdfm
    values:
      accounts: admin
      host: books.example.org
      image:
        tag: 29.0.0
      tls: true
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-feeds-values-yq5talzdfm
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:6a7b0eb16f1c0c0ffea1fb80c63c52af46db5b22dfd7e4c568382cfa3a574ea8
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T23:25:32Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 91ac8be1c1bf57ab
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: 3bccc5e382f37a82
      kind: Secret
      name: zaentrum-addon-feeds-values-yq5talzdfm
    values:
      tls: true
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-feeds-values-yq5talzdfm
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
    version: 1.1.0
  message: 1 of 1 components are ready
  observedGeneration: 4
  phase: Ready
  plan:
    appImage: registry.invalid/ledger:29.0.0
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/manifest: '{}'
        zaentrum.io/primary: feeds
      description: Draws keys in the ways that public charts do. The records name
        positions in its templates, so do not edit them.
      digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
      name: ledger
      requested:
        ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
        version: 1.1.0
      version: 1.1.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: feeds
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: feeds
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: feeds
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: feeds
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: feeds
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: feeds
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - chartValue: '"registry.invalid/ledger"'
      path: image.repository
      state: chart
    - chartValue: '"28.4.0"'
      path: image.tag
      state: set
    - chartValue: '"ledger.example.org"'
      path: host
      state: set
    - chartValue: '"admin editor"'
      path: accounts
      state: set
    - chartValue: "false"
      path: tls
      state: set
    - path: adminPassword
      state: chart
    - path: token
      state: set
    - path: pepper
      state: generated
    - path: database
      state: set
    objects:
    - kind: Secret
      name: feeds-account-admin
    - kind: Secret
      name: feeds-inputs
    - kind: Secret
      name: feeds-keys
    - kind: Secret
      name: feeds-tls
    - kind: PersistentVolumeClaim
      name: feeds
    - kind: Service
      name: feeds
    - kind: Deployment
      name: feeds
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - feeds-staff
      url: http://feeds.apps.localhost:28790
    suggestedRoute:
      access: SignedIn
      mode: Isolated
    valuesOutline: '{"accounts":"x","adminPassword":"","host":"x","image":{"repository":"x","tag":"x"},"tls":false}'
    valuesSchema: |
      {
        "type": "object",
        "properties": {
          "image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}},
          "host": {"type": "string"},
          "accounts": {"type": "string"},
          "tls": {"type": "boolean"},
          "adminPassword": {"type": "string", "writeOnly": true},
          "token": {"type": "string", "writeOnly": true},
          "pepper": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},
          "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}
        }
      }
    warnings:
    - 'Deployment/feeds: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/feeds: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/feeds: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - registry.invalid/ledger:29.0.0
      kind: Deployment
      name: feeds
  reviewed:
    digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/feeds/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - feeds-staff
    url: http://feeds.apps.localhost:28790
  valuesSecrets:
  - createdAt: "2026-12-31T23:25:06Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-feeds-bind.postgres.feeds
  - createdAt: "2026-12-31T23:25:07Z"
    generated: true
    keys:
    - .random.feeds-account-admin_password
    - .random.feeds-account-editor_password
    - .random.feeds-keys_admin-password
    - .random.feeds-keys_app.ini
    - .random.feeds-keys_cache-password
    - .random.feeds-keys_cache-url
    - .random.feeds-keys_encryption-key
    - .random.feeds-keys_hashed-key
    - .random.feeds-keys_instance-id
    - .random.feeds-keys_salt
    - .random.feeds-keys_smtp-password
    - .random.feeds-tls_ca.crt
    - .random.feeds-tls_htpasswd
    - .random.feeds-tls_metrics-password
    - .random.feeds-tls_tls.crt
    - .random.feeds-tls_tls.key
    - pepper
    name: zaentrum-addon-feeds-generated
  - createdAt: "2026-12-31T23:25:06Z"
    keys:
    - token
    name: zaentrum-addon-feeds-values-yq5talzdfm
  volumeClaims:
  - feeds
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: a17-cWWIti3-HR1dhQHdzcBUN-TqGahiW5ujo0GD0hc.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-2ea238c700dc973df0cabb4e4f28ce83-4b8b7fe995fd437f-01
  creationTimestamp: "2026-12-31T23:24:07Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "649"
  uid: c16d57be-5d10-4d45-97e3-f9d577af5655
spec:
  chart:
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - ledger-staff
  suspend: false
  values:
    accounts: admin
    host: books.example.org
    image:
      tag: 29.0.0
  valuesFrom:
  - kind: Secret
    name: zaentrum-addon-ledger-bind.postgres.ledger
    targetPath: database
    valuesKey: uri
  - kind: Secret
    name: zaentrum-addon-ledger-values-3orid3xfsq
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:24:09Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T23:24:30Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:24:15Z"
    message: 'cannot check whether the NetworkPolicy is enforced: the operator does
      not run in the pod network'
    observedGeneration: 4
    reason: Inconclusive
    status: Unknown
    type: NetworkIsolated
  history:
  - appImage: registry.invalid/ledger:29.0.0
    changedBy: admin
    chart:
      digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2026-12-31T23:24:24Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: 6f3b1551356aa399
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: e1ec1139838a9660
      kind: Secret
      name: zaentrum-addon-ledger-values-3orid3xfsq
    values:
      accounts: admin
      host: books.example.org
      image:
        tag: 29.0.0
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-3orid3xfsq
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:f2b34a165e882f1151250cbdd4b6e72d444e8d3afc2d71f3c02385d40381785f
      ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T23:24:15Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 6f3b1551356aa399
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: e1ec1139838a9660
      kind: Secret
      name: zaentrum-addon-ledger-values-3orid3xfsq
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-3orid3xfsq
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
    version: 1.1.0
  message: 1 of 1 components are ready
  observedGeneration: 4
  phase: Ready
  plan:
    appImage: registry.invalid/ledger:29.0.0
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/manifest: '{}'
        zaentrum.io/primary: ledger
      description: Draws keys in the ways that public charts do. The records name
        positions in its templates, so do not edit them.
      digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
      name: ledger
      requested:
        ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
        version: 1.1.0
      version: 1.1.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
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
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - chartValue: '"registry.invalid/ledger"'
      path: image.repository
      state: chart
    - chartValue: '"28.4.0"'
      path: image.tag
      state: set
    - chartValue: '"ledger.example.org"'
      path: host
      state: set
    - chartValue: '"admin editor"'
      path: accounts
      state: set
    - chartValue: "false"
      path: tls
      state: chart
    - path: adminPassword
      state: chart
    - path: token
      state: set
    - path: pepper
      state: generated
    - path: database
      state: set
    objects:
    - kind: Secret
      name: ledger-account-admin
    - kind: Secret
      name: ledger-inputs
    - kind: Secret
      name: ledger-keys
    - kind: PersistentVolumeClaim
      name: ledger
    - kind: Service
      name: ledger
    - kind: Deployment
      name: ledger
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - ledger-staff
      url: http://ledger.apps.localhost:28790
    suggestedRoute:
      access: SignedIn
      mode: Isolated
    valuesOutline: '{"accounts":"x","adminPassword":"","host":"x","image":{"repository":"x","tag":"x"},"tls":false}'
    valuesSchema: |
      {
        "type": "object",
        "properties": {
          "image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}},
          "host": {"type": "string"},
          "accounts": {"type": "string"},
          "tls": {"type": "boolean"},
          "adminPassword": {"type": "string", "writeOnly": true},
          "token": {"type": "string", "writeOnly": true},
          "pepper": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},
          "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"}
        }
      }
    warnings:
    - 'Deployment/ledger: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/ledger: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/ledger: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - registry.invalid/ledger:29.0.0
      kind: Deployment
      name: ledger
  reviewed:
    digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
    ref: oci://127.0.0.1:34613/charts/testrecordrelease-keptdata-1/ledger/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - ledger-staff
    url: http://ledger.apps.localhost:28790
  valuesSecrets:
  - createdAt: "2026-12-31T23:24:07Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2026-12-31T23:24:08Z"
    generated: true
    keys:
    - .random.ledger-account-admin_password
    - .random.ledger-account-editor_password
    - .random.ledger-keys_admin-password
    - .random.ledger-keys_app.ini
    - .random.ledger-keys_cache-password
    - .random.ledger-keys_cache-url
    - .random.ledger-keys_encryption-key
    - .random.ledger-keys_hashed-key
    - .random.ledger-keys_instance-id
    - .random.ledger-keys_salt
    - .random.ledger-keys_smtp-password
    - pepper
    name: zaentrum-addon-ledger-generated
  - createdAt: "2026-12-31T23:24:07Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-3orid3xfsq
  volumeClaims:
  - ledger
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "4"
    zaentrum.io/applied: d5c14511cbd19a21d23594135b551c467bd942ac58a0bf9a714cdf11a308d577
  creationTimestamp: "2026-12-31T23:24:41Z"
  generation: 4
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
    zaentrum.io/component: drafts
  name: drafts
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0
  resourceVersion: "1120"
  uid: 4004ea5e-8fd8-4f05-a4f6-8e72bda015a0
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: drafts
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        checksum/keys: 8a745c6a67aec767f419e3a6cb3148514ab3fdcfbacc0c591efabed8ce6e8646
        zaentrum.io/values-checksum: c0aa7dfc148c9f98cb90ba0e3648104d289ca71a3b436caeb9b04e746730ad9e
      labels:
        app: drafts
        zaentrum.io/addon: drafts
        zaentrum.io/component: drafts
    spec:
      automountServiceAccountToken: false
      containers:
      - envFrom:
        - secretRef:
            name: drafts-inputs
        image: registry.invalid/ledger:29.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/ledger
          name: keys
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 4000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: drafts
      - name: keys
        secret:
          defaultMode: 420
          secretName: drafts-keys
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:26:35Z"
    lastUpdateTime: "2026-12-31T23:26:35Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-31T23:24:41Z"
    lastUpdateTime: "2026-12-31T23:26:35Z"
    message: ReplicaSet "drafts-5fd6fcdb5c" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 4
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    zaentrum.io/applied: ee8805a58480d694e02182b85364b1268d746aef6d8527c0e6a6742e07af64e5
  creationTimestamp: "2026-12-31T23:25:32Z"
  generation: 2
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
    zaentrum.io/component: feeds
  name: feeds
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
  resourceVersion: "1003"
  uid: c65e3df5-c58e-4d25-8ca0-8f774df6c621
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: feeds
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        checksum/keys: 1eaddfa7e201fc403fa21039725fa143555a728f72f1228fbd17112848b9d50a
        zaentrum.io/values-checksum: 01a9bb8bd575f1aa4c533a84b0619491045d9162e1760727faab118436ddccb7
      labels:
        app: feeds
        zaentrum.io/addon: feeds
        zaentrum.io/component: feeds
    spec:
      automountServiceAccountToken: false
      containers:
      - envFrom:
        - secretRef:
            name: feeds-inputs
        image: registry.invalid/ledger:29.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/ledger
          name: keys
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 4000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: feeds
      - name: keys
        secret:
          defaultMode: 420
          secretName: feeds-keys
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:26:07Z"
    lastUpdateTime: "2026-12-31T23:26:07Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-31T23:25:32Z"
    lastUpdateTime: "2026-12-31T23:26:07Z"
    message: ReplicaSet "feeds-5d7bf59586" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    zaentrum.io/applied: 33ce483ca434614a85e9fd82ca01b02eec45b39dc431429f60baeac173c3beaf
  creationTimestamp: "2026-12-31T23:24:14Z"
  generation: 2
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
    zaentrum.io/component: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: c16d57be-5d10-4d45-97e3-f9d577af5655
  resourceVersion: "644"
  uid: b2cb6021-6178-448c-8323-43b65aae0572
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: ledger
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        checksum/keys: ca3c6bdc5735858cdc1c2666de37dc7f931852c3f6fcb678d69a7d497e0bfd50
        zaentrum.io/values-checksum: ec07036586c0c5157eca09f83dc3aadbae453e99977ff17e3ecabf8d0a8fb73f
      labels:
        app: ledger
        zaentrum.io/addon: ledger
        zaentrum.io/component: ledger
    spec:
      automountServiceAccountToken: false
      containers:
      - envFrom:
        - secretRef:
            name: ledger-inputs
        image: registry.invalid/ledger:29.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/ledger
          name: keys
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 4000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: ledger
      - name: keys
        secret:
          defaultMode: 420
          secretName: ledger-keys
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:24:29Z"
    lastUpdateTime: "2026-12-31T23:24:29Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-31T23:24:14Z"
    lastUpdateTime: "2026-12-31T23:24:29Z"
    message: ReplicaSet "ledger-b9cd7cbc4" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: dc6187e9dffcd872e2713258d7327461172790993366fed1308973e379bdd285
    zaentrum.io/owner: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0/drafts
  creationTimestamp: "2026-12-31T23:24:40Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
  name: drafts
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "701"
  uid: 608954c4-c799-4a7c-91db-f279ab6b8c8b
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-608954c4-c799-4a7c-91db-f279ab6b8c8b
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: ac5430cc1a7a349664d4b1d0ea1ac5885b513bad254cdf325be87f80b1d00075
    zaentrum.io/owner: b8a3d7bf-04a7-4658-ad25-6120f291c6d2/feeds
  creationTimestamp: "2026-12-31T23:25:31Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "883"
  uid: 772af05f-3302-45bd-8b9b-a6b968b5f799
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-772af05f-3302-45bd-8b9b-a6b968b5f799
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: 18a1788e21829e4029bc8ea2d75323db2f1d9e5c8dde6dea7576a3d4c86edd67
    zaentrum.io/owner: c16d57be-5d10-4d45-97e3-f9d577af5655/ledger
  creationTimestamp: "2026-12-31T23:24:14Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "561"
  uid: 70b354ed-52d9-4191-95cb-354a1d5b96c4
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-70b354ed-52d9-4191-95cb-354a1d5b96c4
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
data:
  password: UkpDV2h2SkY1T2pRUzNBaA==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 0bee2590fa946e4a6c5781c52dc12290afc073b674c249427bc2689f9b355516
  creationTimestamp: "2026-12-31T23:24:40Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
  name: drafts-account-admin
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0
  resourceVersion: "683"
  uid: 1009831b-604a-40d4-a3b1-c82c0efb4245
type: Opaque
---
apiVersion: v1
data:
  pepper: Y2IzZTZiN2RkMGQzMmJjZGQ1NDc3MzU4NzIyODJkOGY5ODk1ZmUzOWQxMjZjODRmMzIyNjVkYzkzMDY2OTg0Mg==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 5758db9b6181e2a6d407ac9b3fb40a585aba02f4b423e58f848e709de8bedfca
  creationTimestamp: "2026-12-31T23:24:40Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
  name: drafts-inputs
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0
  resourceVersion: "685"
  uid: 1a2a3b11-e2cc-490a-ac0b-9cdcacfcb14b
type: Opaque
---
apiVersion: v1
data:
  admin-password: VGtHRTJ6MXVpYXNTTjlMMVFWUmFVZlJt
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSB6SEtYTVhnZDQxN2NnUXdEaUE4R1lta3lDaW15ZFBXYwpbb2F1dGhdCnNlY3JldCA9IEZTQmEydFlhMmVWM3F5ajMxd0ROS29TQ0E0U2N0SGZqCnNpZ25pbmdfa2V5ID0gYWZjYmFlZjFhMzE0ODVjOWUzOTdkOTU5N2NlYTY3OWVlYjFkNmIwYwo=
  cache-password: UGxoSVM1ZXJVQVo3dE1zOFBBVHo=
  cache-url: cmVkaXM6Ly86UGxoSVM1ZXJVQVo3dE1zOFBBVHpAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: G8Hsfq/WWnsIK08XjonRI9uinY6S6WFqhy2CVdwJT84=
  hashed-key: M2VhMTc3MTFlZDBlOWNlOWZlODg3YjY3NWIyMTUxZjBkNzczMWNjMmUxMTg0YTZkYzVlN2RiNDVjNzcxMjhkNg==
  instance-id: MWE3M2Y5MDktYmNkMy00NDMzLWFjYzAtOWMzMDBhYmVhZThh
  salt: YjU2YTkxNTY1ZTFj
  smtp-password: QlhDQ3FHSVVkVkdvRUlPeWV5eEJ0NVBV
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 6f542734613b784648cc363aac018bc091ba3eedf6153dcfc42056fcf30e9853
  creationTimestamp: "2026-12-31T23:24:40Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
  name: drafts-keys
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: c4ad8a3d-30a3-4e8a-b005-1318cf7567c0
  resourceVersion: "734"
  uid: 8c176b94-3b73-4512-a15e-1b775120d771
type: Opaque
---
apiVersion: v1
data:
  password: NU9UcXlSUkdxdjBNWnhMUg==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: d7b201f27d316b6170350f323dcb2eabcec50d6220820f3a16c0a87e3923f14a
  creationTimestamp: "2026-12-31T23:25:31Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds-account-admin
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
  resourceVersion: "866"
  uid: 193df351-93c8-4aba-980c-8648dbb8abad
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDpMSklFRjIzQUlTSjdKVlVLRUZVS05UT1hCT0BmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xLnN2Yzo1NDMyL2FwcA==
  pepper: N2NlOGM5NzRiYWI2ZDZmMjY5YjYyZWVhNTM2NzQzZjQyNGYzZmE3ZjI1NDAwZjM3M2E3ZTY4ZDBlY2Q4ZTQ2Mw==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 9ad40e87e36d542486d134c54b5de945c84dfebf1a2606b9b8da9b0b7037db44
  creationTimestamp: "2026-12-31T23:25:31Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds-inputs
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
  resourceVersion: "868"
  uid: 08e4ca5e-61c7-4993-ba24-ae275cdd600a
type: Opaque
---
apiVersion: v1
data:
  admin-password: SUdndDRud1lGZERtbEp2V3ljYzl1Z3FM
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBFMnhxQUhWV0JYcjF3ekk3eDV0WFRZNFYxb2pZcDgwQgpbb2F1dGhdCnNlY3JldCA9IDlVRVE5QTFVUzZwcFQ1bUdLNUlVNjQ1TGljNXp4ZU9iCnNpZ25pbmdfa2V5ID0gYzVmNjZjMDMxMmFjNGYzMzViNmYyNGZiZWZiM2Y0MTdjZGE4NWYxYQo=
  cache-password: Tnh0dzZ6RU5ZU0FIMFlhU0xibjM=
  cache-url: cmVkaXM6Ly86Tnh0dzZ6RU5ZU0FIMFlhU0xibjNAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: drBLJ+Ryt7YxWb0QLCR2PDLVq3yMjpFOkZItKkVzST4=
  hashed-key: YzEyYTU5OTg5OTdkNzFiYzkyNWE1Nzk4ODVhNGFmYzNmMGQwN2M0YzAyZjJhZDYxNzc2MzIzZGJhYmZmZTQwYw==
  instance-id: MmJjZGNiZTMtOWQ3Mi00OGMwLWIyY2QtYzY3ZDg1ODNlYmQ3
  salt: NmJhMTc4OTExMWVm
  smtp-password: TDF6OUdCcEw2RFBKRHNsOWZWVzZuNkVY
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 95f5e9f5bfb6d0db3e8526d842d601d5c716241b8164af7e4470f384afc561e4
  creationTimestamp: "2026-12-31T23:25:31Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds-keys
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
  resourceVersion: "967"
  uid: 41379e58-0355-45cc-95ad-15ca043c2676
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURGRENDQWZ5Z0F3SUJBZ0lSQUphT3F3SWRkNXNIOGgzdDJoV1hyT3N3RFFZSktvWklodmNOQVFFTEJRQXcKRkRFU01CQUdBMVVFQXhNSmJHVmtaMlZ5TFdOaE1CNFhEVEkyTVRJek1USXpNalV5TWxvWERUTTJNVEl5T0RJegpNalV5TWxvd0ZERVNNQkFHQTFVRUF4TUpiR1ZrWjJWeUxXTmhNSUlCSWpBTkJna3Foa2lHOXcwQkFRRUZBQU9DCkFROEFNSUlCQ2dLQ0FRRUF3akxIQVFsakJ0YzR5RlVvZXZtRXJqUkNtaGhTYTNRVDFZYzRwWEFFUlozKytGUlIKcEljeC8yMkZGQWI5S2s3Y25kTnlCNHMzZmt2RlR2TEM1bURJQlNvUHBhT045THNlVnJUaXY5VlU2SXpHUnNCVQorcWpCb0YzWnNkNEcxRFVBQUwrZDhuRFRSNTFkdk1kU21yQVVGekYvY3A0dVRyekF4bTNobUM5SnYwcVNrSmtxClBUMG1sUUMzb3d1UmNEUnliNGFIamNnY2YxSEZmckpZSVhvY2JKWjRoTUwzVHYyMzVaWnJSRXROQ2FpbTNSbGsKSHkrbVgzMVpraUdJa1gvK2s2dEo3dTdVTDFsUXFtcFowMUNSemZ1V3pCN1d2RFNsK2hCcy95TFRYalJtWE01QgpXcFZLZkhTZ1ZMVU1SNmlsRS9SRmJQUG9zUFI1Wk9IS3A4Zm9CUUlEQVFBQm8yRXdYekFPQmdOVkhROEJBZjhFCkJBTUNBcVF3SFFZRFZSMGxCQll3RkFZSUt3WUJCUVVIQXdFR0NDc0dBUVVGQndNQ01BOEdBMVVkRXdFQi93UUYKTUFNQkFmOHdIUVlEVlIwT0JCWUVGTVpjVk5NZUFZWTE5bWQ0b3dwZWZpbkF5OWhaTUEwR0NTcUdTSWIzRFFFQgpDd1VBQTRJQkFRQndlSFZRNGMwczV2K3h1dVhoYTRLaEtBdnl5dE9DbHAxajRibkx3UDVMMWJDWTJudk0rNzRWCkwyaWQ2NlcraCs5NE43bjZGZjNWbW1VUTVYb2hQd25wQU5ZU1grVkJnK00rY3BHY1B3YVYwekNHdG0wQ2V6Zy8KN1VpZEk1OGxaZTRqYnpMai94K1pqc05DcVJjdk9WMVRaTFNJS0p4YldFeU9YTHRjNGNPS0ltYXFCcURkRjFiSwpkZDlTTWtOM2txVW5YODNOK2IyTXc2NzlKSDlqdmx1U21PR3RlYkhNQW9PdjY4MWErcThkcmtWYUQxVnVHWTBrCkR3WXp4cVVPWTNHTEtIVVNCQlZQTmFiOGZSREk3Zmt3RktZakhYVTQ3L1MzMGdBSlJrN002c2pwckJ2SkpCeXAKZDNTUFVROXc5anduU05mcitSVTNvRUx4cDVrTnZ0bzMKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
  htpasswd: bWV0cmljczokMmEkMTAkd0YzSEpGZDBFNDRrcFFyU3FJLnRXZWxoTVp6djlzY1YuN2VrWEhRNEk4czhFUjBaMS40alc=
  metrics-password: RjVqTkVUUVlrV09QUnBnNg==
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURPVENDQWlHZ0F3SUJBZ0lSQVAyUFNPR3Jod2J5UHBFUFcwZ0ljdll3RFFZSktvWklodmNOQVFFTEJRQXcKRkRFU01CQUdBMVVFQXhNSmJHVmtaMlZ5TFdOaE1CNFhEVEkyTVRJek1USXpNall3TTFvWERUTTJNVEl5T0RJegpNall3TTFvd0hERWFNQmdHQTFVRUF4TVJZbTl2YTNNdVpYaGhiWEJzWlM1dmNtY3dnZ0VpTUEwR0NTcUdTSWIzCkRRRUJBUVVBQTRJQkR3QXdnZ0VLQW9JQkFRQ1R5c0ZCcEJHS1I3MGJ0UTBUUUJNQTc4WXkrNCttOTl0azhyWDkKNFlEcmtHOGZjM091SktMd2Z1aE0za0dCZldVTTQ5NCtCOUJZSHJxLzRkZ0t6Wnpqa0NZdFErWENxN09MeW5tSApjSm45K21uZXNKSUNSV3d6SWdMYTVJVHUvdWRTQnJDdXZtRjlDbDYycVRjTC9iTFpXazhKK3B3bWowRGppcjZKClhzK2FmS0hBTEluR0J2RDl6V1NLc3NCRVV3SndJbEt2cXUxSmU5MVdDR0NwOU52Q2czRXVHL1BadTdBRzhEMEMKcUt1U2pBTTBzOVoxOFpDT01ONUVKU0x0T3dlSGJYaUZBYU5PckR1ZVloSVoyWlZvRVVUaFErMUdZSDhxWjhEbAphdklIUWIyWVRJbnl5bGlvVlBtOE5JT05JMkxEeEVxcnp1WnpuVkhNNFo0SFV2ZG5BZ01CQUFHamZqQjhNQTRHCkExVWREd0VCL3dRRUF3SUZvREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQVFZSUt3WUJCUVVIQXdJd0RBWUQKVlIwVEFRSC9CQUl3QURBZkJnTlZIU01FR0RBV2dCVEdYRlRUSGdHR05mWm5lS01LWG40cHdNdllXVEFjQmdOVgpIUkVFRlRBVGdoRmliMjlyY3k1bGVHRnRjR3hsTG05eVp6QU5CZ2txaGtpRzl3MEJBUXNGQUFPQ0FRRUFmK3JCClRIeFYzT2pTRC9kRGIzVmhyTEYyL2doQlU5SGVVU3g2UmtrVTZZMHZPdEZPM3NXT25XajE2SmZiTm1OZUFqVS8KTlpwTGVoWGZ2Wm9vU2N6T2w5aG8yODgwS1lNcjVaOWp5bjZITHhhVWxwL042MWNIT25zMmlGOHJ5L1owY3AzQgpDUkZCNVpQWkd0eGxlN2YwRk5GYVRJSFVpWmQvSGxSaWpXb0xCWit4eEwwYXZyL09xWEhlZXNJWHlQbVhnRk9HClQvcHFsK0JCYnQxSG5KMHRzQmlkVEkzOGVEbFpzaU1kRjdhN2RIakVuRVB4UTVBQkw4MTA1RVF6N2t2bGRoNHMKejRyOE94WUwyNHpUdE9xWEtIazlScStTVEhzQmoxUnBPTjRIUUFsaTRGSlhZdUNZano3dm0vVWhWa2R5NkxzZgo4UndualZsWEd3ckZYNkpRQ0E9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
  tls.key: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpNSUlFb1FJQkFBS0NBUUVBazhyQlFhUVJpa2U5RzdVTkUwQVRBTy9HTXZ1UHB2ZmJaUEsxL2VHQTY1QnZIM056CnJpU2k4SDdvVE41QmdYMWxET1BlUGdmUVdCNjZ2K0hZQ3MyYzQ1QW1MVVBsd3F1emk4cDVoM0NaL2ZwcDNyQ1MKQWtWc015SUMydVNFN3Y3blVnYXdycjVoZlFwZXRxazNDLzJ5MlZwUENmcWNKbzlBNDRxK2lWN1Btbnlod0N5Sgp4Z2J3L2Mxa2lyTEFSRk1DY0NKU3I2cnRTWHZkVmdoZ3FmVGJ3b054TGh2ejJidXdCdkE5QXFpcmtvd0ROTFBXCmRmR1FqakRlUkNVaTdUc0hoMjE0aFFHalRxdzdubUlTR2RtVmFCRkU0VVB0Um1CL0ttZkE1V3J5QjBHOW1FeUoKOHNwWXFGVDV2RFNEalNOaXc4UktxODdtYzUxUnpPR2VCMUwzWndJREFRQUJBb0gvTEhQUHJPNnNWK3M3OWhsKwoxVXR3YTlleXhhTGtrbFA2cVdKWFd3VjR3V0d3Q3NXdkJiSC9VRmJiaUVOUmNLRkd3NW5HUHVJYXlHWjF4VUVvCnVoY2VHVlJDSjF0RXdFamt1Q2N1Wm81M3d1eU82Mnd3Zm41akRQNHQzYWplVXdSWWoxTnowUnR5TnlublV3bVMKaFFqSndwWm5MNWt4WG1lNEhMaWVsckx0dm9sSkdySGc3ZUt1SUlkUGhqb0IxYm5NOVJ3bXgxd1RWZnZSYSt2Ygp4bmhReGt5SEk2dXBkRVdTR2k0MmoyaDB2blh0TnVlUGs4TVN5S1E1a2twU0V1dTJHd0RiRHlQYUlGMldxRjg4ClB4YVBlNWdPQW9yN1V1TFREeUt1aEhjOWg2c1AxaE4xZm9nc3krQm43OEdtc0VTd295ZDkzVmY5eml1MUFzVUQKeU1HNUFvR0JBTUl6SlJkYUw3SjJZQmpMS0NUUlo5TnB4eWJydHo5a1EvWmtvc1BSbk9XK0wrYTJBWmVSOW1XdApNM2NONWI4blVZSktlQVZuUzFBdGU4cGNQUWdRZ1lKdURPZ0tha2dNOWtsNXNpT0RpV2ZKTFp2dFRXRUFhRkwvCks2MXNlamZJU1lreWd3Qzc0VjlwcTBqRnM5dVpQeWVuZFBhK0d1SE5WQ016enFNYllNbURBb0dCQU1MUzZaVHEKOW5jQnZ2VWhmdDI4OHd1QnFwblpobk1RUGdvcXlHdjcwcXdQbFFkWmhXa3FFYXpZNXZJSitCQjhJUUJWTDBQUgp1MXg4UUs5MUo2SDJoUW4vdW5Xc2VickpUSUVHNVh0OTl3M002OWpRdXJ0REZab1F4VC9ZM1pXd1VBRFpzVWdtClVTTmZ2UGRuQUYxVWt5NGdKd0MvdEg4cXU5ZU5nKzhiUUVsTkFvR0FibXZHVzFEY2JnMEE5eGdNNjJKbU5yK2UKalhMWjd5R0R3MFhWaHFKWkpBalFFODdKZVBWMXRMcVcyTXIrSjRLanhnR3gzT0N1NGhmNm0wVjNMbTYwTlFWKwpNVEk2M0YwQ2JTVFZOWHhGVk0zL01QbnRWWXAxeHp0d0Nsdno0bVB2N0NMY2VqNWFGM1p0L2lMcjhhRmhWNXJQCjFyeWhiR0xqeEdCZ3pqMXkreUVDZ1lFQXU4Z08zRHFjMUpnYU5xdlNYR2VDMjlSZlcyc083Rmo3YzFGSlhNdWMKZzd1QktWUmdBcjFKekJCRWlZYVNVMUZSZmNDZGpnRFpWb3RzemJGZVFmNGF2VWgvc0d4TjZIdWVBYjlqOFdPNApmTlRIZm5PeGlFMWd4TjdsUUdVSEx3Q0NIRSszVUpPZUlUcG1LUkJlaVphN1JmbzNuY0VwZUdqNEpRdUIzeldsCkFRRUNnWUFjempZUU9UYlFnMXMwOTJjT2tKb3R2aGh4VkpRMTlUd2ljR1JXclFmMWxEZ01FS3dmaFdQSU5nUFEKcURGNnEycnV2aFZ4dDFMU2VUN2lFT1ZuZTBNWlo2WWNDQ01sSm1sY2gyRmE1ZG5JYkhRWlhZNCs2RlY4UmxadAprTDZESkNVc1lwb01pOW1BTlJZRHNwUWxlZjN3cFA2bmZ1YlVaUndpajRZTzY0S0ZpZz09Ci0tLS0tRU5EIFJTQSBQUklWQVRFIEtFWS0tLS0tCg==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: d27332654475032125de6df00d68e761add87e09cd074f75166697e3c9141a31
  creationTimestamp: "2026-12-31T23:25:31Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds-tls
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: b8a3d7bf-04a7-4658-ad25-6120f291c6d2
  resourceVersion: "968"
  uid: 08c82a1b-b2f6-42f2-82b6-bc24d0262c69
type: Opaque
---
apiVersion: v1
data:
  password: S0hwc1ZqRnRyUVdvSXNYYQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: a13183ca0817b3cfaacdd44149c1a4adfaa0a4447c314e6cda8edd3a2192ae3f
  creationTimestamp: "2026-12-31T23:24:13Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger-account-admin
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: c16d57be-5d10-4d45-97e3-f9d577af5655
  resourceVersion: "546"
  uid: 4accabf5-c39b-4489-9a99-8d4d8210ad25
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDpLSTRXWE82Nk5aRkxTRUs2SlEyMzNSU1lHWkBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM6NTQzMi9hcHA=
  pepper: MDc5ZTk1ZGNkZWE4MGI4ZTdhMDE5NjQ3MmZmNTQyODk3OTk0NDU4NjhlYmJkODU4ZjFlMDZlY2IzY2VmMTQ4YQ==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 9a6e00c0303360cc72687b164b99a23ca76188c8bbb78b7c9fa364f6a69c3bad
  creationTimestamp: "2026-12-31T23:24:14Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger-inputs
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: c16d57be-5d10-4d45-97e3-f9d577af5655
  resourceVersion: "548"
  uid: 98adf4db-ee1e-4205-b424-5af9949e9926
type: Opaque
---
apiVersion: v1
data:
  admin-password: bTNwR2ZuVjg1eHdiMk5jR0V0VnJSa3JP
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBLUW5UNUtLOWdOdjJEMDZYNzVpN1ljUjBiZlV3aThaUwpbb2F1dGhdCnNlY3JldCA9IE5LWHU0MG04cHdESTlaRHhCb0labXY0amZPMHBkNXpwCnNpZ25pbmdfa2V5ID0gZjdmMWIwZjk2ZGU5MjExYTRlMzU2ZTBiMDgyNWJhZmQ4YmM0YmQxMAo=
  cache-password: N0h2WDRjbVFvY3JWdXRMbHM0Tmg=
  cache-url: cmVkaXM6Ly86N0h2WDRjbVFvY3JWdXRMbHM0TmhAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: LsHzIoOaSnWhJIuDnMTwGai+4Sq9AM1yHDeU5mahyqQ=
  hashed-key: NmVmNzYyNjU1MGE2NjI4ZWI4Mzk2MTM2NTRiZWQ2OTlkZDYxOWRkYmZhOGJkZDgyYzYxZjRjODE0ZDVmZjcyNA==
  instance-id: ODE3ZGViMjctNjU5MC00YmVhLTg4NDYtMmNlOTdhM2IxNGM3
  salt: N2QwNWYyMDJhYTU5
  smtp-password: ZWxFSWs4czdzV3JPUko5NkI3ZGhqNjda
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 3e0fa2861a5ca3623358066c32d7e885408ea8e2900bbdc44416f77b32c496f4
  creationTimestamp: "2026-12-31T23:24:14Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger-keys
  namespace: testrecordrelease-keptdata-1
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: c16d57be-5d10-4d45-97e3-f9d577af5655
  resourceVersion: "605"
  uid: e6e6b47c-f93b-49c0-947f-3f3c55f7509e
type: Opaque
---
apiVersion: v1
data:
  .random.drafts-account-admin_password: eyJzZWNyZXQiOiJkcmFmdHMtYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInZhbHVlIjoiVWtwRFYyaDJTa1kxVDJwUlV6TkJhQT09Iiwib3V0cHV0IjoiVWtwRFYyaDJTa1kxVDJwUlV6TkJhQT09In1dfQ==
  .random.drafts-account-editor_password: eyJzZWNyZXQiOiJkcmFmdHMtYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJ2YWx1ZSI6IlpYVTBSbkkwUmtObmFUVjNSakJ3TVE9PSIsIm91dHB1dCI6IlpYVTBSbkkwUmtObmFUVjNSakJ3TVE9PSJ9XX0=
  .random.drafts-keys_admin-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwidmFsdWUiOiJWR3RIUlRKNk1YVnBZWE5UVGpsTU1WRldVbUZWWmxKdCIsIm91dHB1dCI6IlZHdEhSVEo2TVhWcFlYTlRUamxNTVZGV1VtRlZabEp0In1dfQ==
  .random.drafts-keys_app.ini: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJsYWJlbCI6InNlY3JldCIsInZhbHVlIjoiZWtoTFdFMVlaMlEwTVRkaloxRjNSR2xCT0VkWmJXdDVRMmx0ZVdSUVYyTT0iLCJvdXRwdXQiOiJla2hMV0UxWVoyUTBNVGRqWjFGM1JHbEJPRWRaYld0NVEybHRlV1JRVjJNPSJ9LHsiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwibGFiZWwiOiJzZWNyZXQiLCJ2YWx1ZSI6IlJsTkNZVEowV1dFeVpWWXpjWGxxTXpGM1JFNUxiMU5EUVRSVFkzUklabW89Iiwib3V0cHV0IjoiUmxOQ1lUSjBXV0V5WlZZemNYbHFNekYzUkU1TGIxTkRRVFJUWTNSSVptbz0ifSx7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJ2YWx1ZSI6ImVXUkxkV05pYzBkYU0zUkdVRnByZUd0emRsWndiR0ZsT0haeGJraFRkbEU9Iiwib3V0cHV0IjoiWVdaalltRmxaakZoTXpFME9EVmpPV1V6T1Rka09UVTVOMk5sWVRZM09XVmxZakZrTm1Jd1l3PT0ifV0sInN1YnN0aXR1dGlvbnMiOlt7InJlbmRlcmVkIjoiTkRJd05XTTFZVE14T1dJelpqRmhaRFF3T0dKa05XTXdaakV3TnprMk1qaGhORGswT0RKall3PT0iLCJkZXBsb3llZCI6IllXWmpZbUZsWmpGaE16RTBPRFZqT1dVek9UZGtPVFU1TjJObFlUWTNPV1ZsWWpGa05tSXdZdz09In1dfQ==
  .random.drafts-keys_cache-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJ2YWx1ZSI6IlVHeG9TVk0xWlhKVlFWbzNkRTF6T0ZCQlZIbz0iLCJvdXRwdXQiOiJVR3hvU1ZNMVpYSlZRVm8zZEUxek9GQkJWSG89In1dfQ==
  .random.drafts-keys_cache-url: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwibGFiZWwiOiJyZWRpcyIsInZhbHVlIjoiVUd4b1NWTTFaWEpWUVZvM2RFMXpPRkJCVkhvPSIsIm91dHB1dCI6IlVHeG9TVk0xWlhKVlFWbzNkRTF6T0ZCQlZIbz0ifV19
  .random.drafts-keys_encryption-key: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwidmFsdWUiOiJSemhJYzJaeEwxZFhibk5KU3pBNFdHcHZibEpKT1hWcGJsazJVelpYUm5Gb2VUSkRWbVIzU2xRNE5EMD0iLCJvdXRwdXQiOiJHOEhzZnEvV1duc0lLMDhYam9uUkk5dWluWTZTNldGcWh5MkNWZHdKVDg0PSJ9XX0=
  .random.drafts-keys_hashed-key: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJ2YWx1ZSI6Ik5uYzFkRUowTWtWQ05Yb3liMlo2UVU5SU9WRTNhekJ5WVRsc00yMVBSRFE9Iiwib3V0cHV0IjoiTTJWaE1UYzNNVEZsWkRCbE9XTmxPV1psT0RnM1lqWTNOV0l5TVRVeFpqQmtOemN6TVdOak1tVXhNVGcwWVRaa1l6VmxOMlJpTkRWak56Y3hNamhrTmc9PSJ9XSwic3Vic3RpdHV0aW9ucyI6W3sicmVuZGVyZWQiOiJaVGs1WWpGak9UZzFPVE5oTW1FNVpHTTVNR1U0T1dZeU4yVmtZbUZoTVdFM01ESXhNMkU1TkRNNFpERTBOMlJpTWpWbVlUUXdNRE0xWkRWa01ETmxPQT09IiwiZGVwbG95ZWQiOiJNMlZoTVRjM01URmxaREJsT1dObE9XWmxPRGczWWpZM05XSXlNVFV4WmpCa056Y3pNV05qTW1VeE1UZzBZVFprWXpWbE4yUmlORFZqTnpjeE1qaGtOZz09In1dfQ==
  .random.drafts-keys_instance-id: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwidmFsdWUiOiJNV0UzTTJZNU1Ea3RZbU5rTXkwME5ETXpMV0ZqWXpBdE9XTXpNREJoWW1WaFpUaGgiLCJvdXRwdXQiOiJNV0UzTTJZNU1Ea3RZbU5rTXkwME5ETXpMV0ZqWXpBdE9XTXpNREJoWW1WaFpUaGgifV19
  .random.drafts-keys_salt: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEU9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik5nPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOUT09Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTmc9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik5RPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVFE9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVE9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1UST0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn1dfQ==
  .random.drafts-keys_smtp-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJ2YWx1ZSI6IlFsaERRM0ZIU1ZWa1ZrZHZSVWxQZVdWNWVFSjBOVkJWIiwib3V0cHV0IjoiUWxoRFEzRkhTVlZrVmtkdlJVbFBlV1Y1ZUVKME5WQlYifV19
  pepper: Y2IzZTZiN2RkMGQzMmJjZGQ1NDc3MzU4NzIyODJkOGY5ODk1ZmUzOWQxMjZjODRmMzIyNjVkYzkzMDY2OTg0Mg==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:24:35Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1080"
  uid: e75854bf-1b9e-470a-b958-1f1dbdd9831d
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:24:35Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-values-dca56cw7rz
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "679"
  uid: 7764bee2-d095-4288-803b-764a8718a108
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: ZmVlZHMtcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM=
  password: TEpJRUYyM0FJU0o3SlZVS0VGVUtOVE9YQk8=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpMSklFRjIzQUlTSjdKVlVLRUZVS05UT1hCT0BmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xLnN2Yzo1NDMyL2FwcA==
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/feeds
    zaentrum.io/owner-uid: c168cfe6-69f0-4c4f-a817-cba728174350
    zaentrum.io/provenance: owned
    zaentrum.io/revision: HWVZ3GLQ2NBKCL4DELMWZRFCX4
  creationTimestamp: "2026-12-31T23:25:06Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-bind.postgres.feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "860"
  uid: 71708b13-eb01-455a-9bff-1fba000b40d3
type: Opaque
---
apiVersion: v1
data:
  .random.feeds-account-admin_password: eyJzZWNyZXQiOiJmZWVkcy1hY2NvdW50LWFkbWluIiwia2V5IjoicGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2FjY291bnRzLnlhbWw6MTU4IiwidmFsdWUiOiJOVTlVY1hsU1VrZHhkakJOV25oTVVnPT0iLCJvdXRwdXQiOiJOVTlVY1hsU1VrZHhkakJOV25oTVVnPT0ifV19
  .random.feeds-account-editor_password: eyJzZWNyZXQiOiJmZWVkcy1hY2NvdW50LWVkaXRvciIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInZhbHVlIjoiUmt0YU0wTldTMGMwYzJrM05sbHlVUT09Iiwib3V0cHV0IjoiUmt0YU0wTldTMGMwYzJrM05sbHlVUT09In1dfQ==
  .random.feeds-keys_admin-password: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiYWRtaW4tcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJ2YWx1ZSI6IlNVZG5kRFJ1ZDFsR1pFUnRiRXAyVjNsall6bDFaM0ZNIiwib3V0cHV0IjoiU1VkbmREUnVkMWxHWkVSdGJFcDJWM2xqWXpsMVozRk0ifV19
  .random.feeds-keys_app.ini: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiYXBwLmluaSIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsImxhYmVsIjoic2VjcmV0IiwidmFsdWUiOiJSVEo0Y1VGSVZsZENXSEl4ZDNwSk4zZzFkRmhVV1RSV01XOXFXWEE0TUVJPSIsIm91dHB1dCI6IlJUSjRjVUZJVmxkQ1dISXhkM3BKTjNnMWRGaFVXVFJXTVc5cVdYQTRNRUk9In0seyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJsYWJlbCI6InNlY3JldCIsInZhbHVlIjoiT1ZWRlVUbEJNVlZUTm5Cd1ZEVnRSMHMxU1ZVMk5EVk1hV00xZW5obFQyST0iLCJvdXRwdXQiOiJPVlZGVVRsQk1WVlRObkJ3VkRWdFIwczFTVlUyTkRWTWFXTTFlbmhsVDJJPSJ9LHsiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODgxIiwibGFiZWwiOiJzaWduaW5nX2tleSIsInZhbHVlIjoiWmpWSk5VNWhOSFYwUTB4a2FHc3hia05zWTNGSFUxazFSemxGWVhvd2RGbz0ifV19
  .random.feeds-keys_cache-password: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiY2FjaGUtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsInZhbHVlIjoiVG5oMGR6WjZSVTVaVTBGSU1GbGhVMHhpYmpNPSIsIm91dHB1dCI6IlRuaDBkelo2UlU1WlUwRklNRmxoVTB4aWJqTT0ifV19
  .random.feeds-keys_cache-url: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiY2FjaGUtdXJsIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJsYWJlbCI6InJlZGlzIiwidmFsdWUiOiJUbmgwZHpaNlJVNVpVMEZJTUZsaFUweGliak09Iiwib3V0cHV0IjoiVG5oMGR6WjZSVTVaVTBGSU1GbGhVMHhpYmpNPSJ9XX0=
  .random.feeds-keys_encryption-key: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiZW5jcnlwdGlvbi1rZXkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRCeXRlcyIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJ2YWx1ZSI6IlpISkNURW9yVW5sME4xbDRWMkl3VVV4RFVqSlFSRXhXY1RONVRXcHdSazlyV2tsMFMydFdlbE5VTkQwPSIsIm91dHB1dCI6ImRyQkxKK1J5dDdZeFdiMFFMQ1IyUERMVnEzeU1qcEZPa1pJdEtrVnpTVDQ9In1dfQ==
  .random.feeds-keys_hashed-key: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiaGFzaGVkLWtleSIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ5OSIsInZhbHVlIjoiYTI1c1ZFMHhhbEpLV0U1Q1luVlZlbVpSTjNFeVFuVXphRnBrZUZCTFFtUT0iLCJvdXRwdXQiOiJZekV5WVRVNU9UZzVPVGRrTnpGaVl6a3lOV0UxTnprNE9EVmhOR0ZtWXpObU1HUXdOMk0wWXpBeVpqSmhaRFl4TnpjMk16SXpaR0poWW1abVpUUXdZdz09In1dfQ==
  .random.feeds-keys_instance-id: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5IjoiaW5zdGFuY2UtaWQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InV1aWR2NCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJ2YWx1ZSI6Ik1tSmpaR05pWlRNdE9XUTNNaTAwT0dNd0xXSXlZMlF0WXpZM1pEZzFPRE5sWW1RMyIsIm91dHB1dCI6Ik1tSmpaR05pWlRNdE9XUTNNaTAwT0dNd0xXSXlZMlF0WXpZM1pEZzFPRE5sWW1RMyJ9XX0=
  .random.feeds-keys_salt: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5Ijoic2FsdCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik5nPT0iLCJvdXRwdXQiOiJObUpoTVRjNE9URXhNV1ZtIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEU9Iiwib3V0cHV0IjoiTm1KaE1UYzRPVEV4TVdWbSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRBPSIsIm91dHB1dCI6Ik5tSmhNVGM0T1RFeE1XVm0ifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJObUpoTVRjNE9URXhNV1ZtIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOdz09Iiwib3V0cHV0IjoiTm1KaE1UYzRPVEV4TVdWbSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiT0E9PSIsIm91dHB1dCI6Ik5tSmhNVGM0T1RFeE1XVm0ifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik9RPT0iLCJvdXRwdXQiOiJObUpoTVRjNE9URXhNV1ZtIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNUT09Iiwib3V0cHV0IjoiTm1KaE1UYzRPVEV4TVdWbSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVE9PSIsIm91dHB1dCI6Ik5tSmhNVGM0T1RFeE1XVm0ifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJObUpoTVRjNE9URXhNV1ZtIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVFE9Iiwib3V0cHV0IjoiTm1KaE1UYzRPVEV4TVdWbSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRVPSIsIm91dHB1dCI6Ik5tSmhNVGM0T1RFeE1XVm0ifV19
  .random.feeds-keys_smtp-password: eyJzZWNyZXQiOiJmZWVkcy1rZXlzIiwia2V5Ijoic210cC1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsInZhbHVlIjoiVERGNk9VZENjRXcyUkZCS1JITnNPV1pXVnpadU5rVlkiLCJvdXRwdXQiOiJUREY2T1VkQ2NFdzJSRkJLUkhOc09XWldWelp1TmtWWSJ9XX0=
  .random.feeds-tls_ca.crt: eyJzZWNyZXQiOiJmZWVkcy10bHMiLCJrZXkiOiJjYS5jcnQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6ImdlbkNBIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MzMiLCJsYWJlbCI6IkNFUlRJRklDQVRFLS0tLS0iLCJhcmdzIjoiNzU4MDZmM2Y0ZTcyMjY5ZjQ3ZjQ0MTRkY2YyNzdlZDAxZTRiZDQ4NDA3ZGU3ZDQ5ZTlkMjI5ZmIyZjRjNmFhYSIsInZhbHVlIjoiZXlKRFpYSjBJam9pTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0WEc1TlNVbEVSa1JEUTBGbWVXZEJkMGxDUVdkSlVrRktZVTl4ZDBsa1pEVnpTRGhvTTNReWFGZFljazl6ZDBSUldVcExiMXBKYUhaalRrRlJSVXhDVVVGM1hHNUdSRVZUVFVKQlIwRXhWVVZCZUUxS1lrZFdhMW95Vm5sTVYwNW9UVUkwV0VSVVNUSk5WRWw2VFZSSmVrMXFWWGxOYkc5WVJGUk5NazFVU1hsUFJFbDZYRzVOYWxWNVRXeHZkMFpFUlZOTlFrRkhRVEZWUlVGNFRVcGlSMVpyV2pKV2VVeFhUbWhOU1VsQ1NXcEJUa0puYTNGb2EybEhPWGN3UWtGUlJVWkJRVTlEWEc1QlVUaEJUVWxKUWtOblMwTkJVVVZCZDJwTVNFRlJiR3BDZEdNMGVVWlZiMlYyYlVWeWFsSkRiV2hvVTJFelVWUXhXV00wY0ZoQlJWSmFNeXNyUmxKU1hHNXdTV040THpJeVJrWkJZamxMYXpkamJtUk9lVUkwY3pObWEzWkdWSFpNUXpWdFJFbENVMjlRY0dGUFRqbE1jMlZXY2xScGRqbFdWVFpKZWtkU2MwSlZYRzRyY1dwQ2IwWXpXbk5rTkVjeFJGVkJRVXdyWkRodVJGUlNOVEZrZGsxa1UyMXlRVlZHZWtZdlkzQTBkVlJ5ZWtGNGJUTm9iVU01U25Zd2NWTnJTbXR4WEc1UVZEQnRiRkZETTI5M2RWSmpSRko1WWpSaFNHcGpaMk5tTVVoR1puSktXVWxZYjJOaVNsbzBhRTFNTTFSMk1qTTFXbHB5VWtWMFRrTmhhVzB6VW14clhHNUllU3R0V0RNeFdtdHBSMGxyV0M4cmF6WjBTamQxTjFWTU1XeFJjVzF3V2pBeFExSjZablZYZWtJM1YzWkVVMndyYUVKekwzbE1WRmhxVW0xWVRUVkNYRzVYY0ZaTFpraFRaMVpNVlUxU05tbHNSUzlTUm1KUVVHOXpVRkkxV2s5SVMzQTRabTlDVVVsRVFWRkJRbTh5UlhkWWVrRlBRbWRPVmtoUk9FSkJaamhGWEc1Q1FVMURRWEZSZDBoUldVUldVakJzUWtKWmQwWkJXVWxMZDFsQ1FsRlZTRUYzUlVkRFEzTkhRVkZWUmtKM1RVTk5RVGhIUVRGVlpFVjNSVUl2ZDFGR1hHNU5RVTFDUVdZNGQwaFJXVVJXVWpCUFFrSlpSVVpOV21OV1RrMWxRVmxaTVRsdFpEUnZkM0JsWm1sdVFYazVhRnBOUVRCSFExTnhSMU5KWWpORVVVVkNYRzVEZDFWQlFUUkpRa0ZSUW5kbFNGWlJOR013Y3pWMkszaDFkVmhvWVRSTGFFdEJkbmw1ZEU5RGJIQXhhalJpYmt4M1VEVk1NV0pEV1RKdWRrMHJOelJXWEc1TU1tbGtOalpYSzJnck9UUk9OMjQyUm1ZelZtMXRWVkUxV0c5b1VIZHVjRUZPV1ZOWUsxWkNaeXROSzJOd1IyTlFkMkZXTUhwRFIzUnRNRU5sZW1jdlhHNDNWV2xrU1RVNGJGcGxOR3BpZWt4cUwzZ3JXbXB6VGtOeFVtTjJUMVl4VkZwTVUwbExTbmhpVjBWNVQxaE1kR00wWTA5TFNXMWhjVUp4UkdSR01XSkxYRzVrWkRsVFRXdE9NMnR4Vlc1WU9ETk9LMkl5VFhjMk56bEtTRGxxZG14MVUyMVBSM1JsWWtoTlFXOVBkalk0TVdFcmNUaGtjbXRXWVVReFZuVkhXVEJyWEc1RWQxbDZlSEZWVDFrelIweExTRlZUUWtKV1VFNWhZamhtVWtSSk4yWnJkMFpMV1dwSVdGVTBOeTlUTXpCblFVcFNhemROTm5OcWNISkNka3BLUW5sd1hHNWtNMU5RVlZFNWR6bHFkMjVUVG1aeUsxSlZNMjlGVEhod05XdE9kblJ2TTF4dUxTMHRMUzFGVGtRZ1EwVlNWRWxHU1VOQlZFVXRMUzB0TFZ4dUlpd2lTMlY1SWpvaUxTMHRMUzFDUlVkSlRpQlNVMEVnVUZKSlZrRlVSU0JMUlZrdExTMHRMVnh1VFVsSlJYQkJTVUpCUVV0RFFWRkZRWGRxVEVoQlVXeHFRblJqTkhsR1ZXOWxkbTFGY21wU1EyMW9hRk5oTTFGVU1WbGpOSEJZUVVWU1dqTXJLMFpTVWx4dWNFbGplQzh5TWtaR1FXSTVTMnMzWTI1a1RubENOSE16Wm10MlJsUjJURU0xYlVSSlFsTnZVSEJoVDA0NVRITmxWbkpVYVhZNVZsVTJTWHBIVW5OQ1ZWeHVLM0ZxUW05R00xcHpaRFJITVVSVlFVRk1LMlE0YmtSVVVqVXhaSFpOWkZOdGNrRlZSbnBHTDJOd05IVlVjbnBCZUcwemFHMURPVXAyTUhGVGEwcHJjVnh1VUZRd2JXeFJRek52ZDNWU1kwUlNlV0kwWVVocVkyZGpaakZJUm1aeVNsbEpXRzlqWWtwYU5HaE5URE5VZGpJek5WcGFjbEpGZEU1RFlXbHRNMUpzYTF4dVNIa3JiVmd6TVZwcmFVZEphMWd2SzJzMmRFbzNkVGRWVERGc1VYRnRjRm93TVVOU2VtWjFWM3BDTjFkMlJGTnNLMmhDY3k5NVRGUllhbEp0V0UwMVFseHVWM0JXUzJaSVUyZFdURlZOVWpacGJFVXZVa1ppVUZCdmMxQlNOVnBQU0V0d09HWnZRbEZKUkVGUlFVSkJiMGxDUVVOdVpGZFFXR2xCUjJ4b00yVkhaMXh1VEVJNFozRmxaMFpLTms5Q1NWVnNPVm95V1RGd1lrcFRhbEJWTWtjMWFVMHdkVWh3WWtVcloyNUdjMGRMTmpocFpUWkRRbXBDYUZGMlNtbGlVRXBEY0Z4dWRVaGpRMUEzVTFCVVpuRTNTVTVtTUhVNVVtTXpMMGxVYVhncmNqZ3pWMlZ6YlUxelNFeDJWalUxSzFjeVptMUhOa2hoUVRKSmRrTnZNbGRTY1ZCeVVWeHVja2d2Wnk5Q0wwazBZVEJFY1ZRNU4zQlJTbEl2TVhRemRrVnZRM0ZTWm1wUWIzVmtRbU53UmxwdmJqUmxkMDV1YzI4NVVFOW9ORVJCUXpKdWRFUk5kbHh1Tnk5RWMyYzRWMkpwYURCR1ZtUjJWekJWTkc5bmRIbEhOWGxXUjBWSldqZFRaREIzY1VWcFJYTXhWR2QxUTI1RVlVeFphMHAzTVM4M2JYQkRjMkpVVTF4dWVUVlNRMVZrVEhkSFJERmhjSEJvUzJGaE4zSkpRa0ZQUW1OVFJtZDVjM00wVEN0SU1FWTFhRzgxUWpkMU56TTBkMGc0UWtaeVpqTTNWV2RITHpGRFJseHVlVkZRUjNoc2EwTm5XVVZCTVRSMk9XbFJNV2hPYldwRGFFNUlPWGhKWlRsWWFXaG9kWGRaZFdsMlNHNHJZa1pITlZaSldFZG5jMkVyUzFNeFpEQnJXVnh1YzBSblZ6RkVSWFJMYjFwMFVqTXJaWFZQU1N0UFV6Y3ZWMVpoVWxONlRIQnFNVnB3YlhkcWVFUjZhRzB2Y201UWQzRXpjWFZIU0UxSlZrOUNVM3BrWkZ4dU1WZFRNVTVpUW0xV1NXWnZUblJvUkUxdlRIZENNRk5OY1c5SVIweHRVU3RUWjJGT0szWXZjazVCVFRNek9WTkVTRVVyVUdOUU1FTm5XVVZCTlhGVldGeHVkbVV4Y1RKek9GTnBZbHBNYkZvMGIwdE5Na3R3Y21aNlVXWjRhR0p3VVZOd1ZuQnBVekptVmtRM1NHdDRlbVF2Y2t4cEx6Um9TbEJ3Wm5STVVEaEZhMXh1UjNNMVpEa3ZkVGRtVVdFNVRHcERhbkJQTmtGaVNIUTFhWFJEYUZrMVJFVjRRVFJLT0V0WE9WZE5RMWczWTFsM1JWbG5NemRJWTJWbVdHOTRlVzVHU2x4dVNHWXpOMDF1Y3pGQ01teFdkMWR1T0dWVlZqWm9TRWMxWTA5bk9XZGhXbkprUjNSVk5XRnJRMmRaUVRSTFNsbFlRbXBDYTNvMmFWZHRSM1Z2Y2poRlRGeHVOMnBQUVZka2VqUm5TWGg2UW5Sbk1ESlZNa0pyU2tWdVdsTnhUMlZNU1VFdk5uZGhMM1pGU1cxc2RWRm1SbE55VlU4M2NsVlROV2RhVjJsWWEyZ3dLMXh1U210S0wycFVXRnBTUmxjMVYydHZhVXM1VUhreFJFRjFTWEZoVjBwVlprTlhSMjVMU1dweFdFaFpNMGc1Umt0V2NqTXpRVTUzUkRkVU4wdEdNV05LVVZ4dU5GTktUekpwZVRaeldHWXlWR3hWVjNCRVpqUk9VVXRDWjFGRE4yeFRabXBGTVZoc2EyRmFaRVpGVFZNNE1tUnpSVUZqYkVsMFUxbEtVMEpGTkNzM2NWeHVVbk5HVFROTGVTOU5RWEZIVERsQlNqbE9VWGxzU0haek0xb3hUWGM1VDA5aVlYRnNVbXB2ZEV4RE4zVm5lV0ZGZGtkcU9GVmpkaTlLTUVWeVJHaElTbHh1T1dwVlJsbElZa2d5VWs0emEyTnRSV0ZOYnpZMmIwdEZkMHcwUVVSUVZGQnFUVWxvVVRJeFZXdHpibkJJVkRjeWFuQm9abGxZVEZaeWFuaG1NWEUzYzF4dVNqSk5USGxSUzBKblVVTk5SMFpvWjA0d2RXVnNTRGhxUlRSNU5GRlNVVkJXV0VGVEsxbENkRVp2VkhCMGFVSnNTVzQyYkhRelRteHVTSFZsZGpaUVRseHVWWFJNTWtGNGFEWlZNa3RoUVRoVU56UjBkMHd6UXpGcVNWZHNlR3B4UlRSQ01FOVZjbWszUkVzclV6TjFZekV2TTBKV2FFaHFNVmRSUVVkbmJrdzJWRnh1U1VZNFRUVmhRbGRsWjBKT2JHZGhjMmhDWWtSMGRGQTJNakI2UkZvMVNWQjRPR0UwV2toTWFreERRMXBRU1ZsUlZIQkRNWHBSUFQxY2JpMHRMUzB0UlU1RUlGSlRRU0JRVWtsV1FWUkZJRXRGV1MwdExTMHRYRzRpZlE9PSJ9XX0=
  .random.feeds-tls_htpasswd: eyJzZWNyZXQiOiJmZWVkcy10bHMiLCJrZXkiOiJodHBhc3N3ZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MTU0IiwibGFiZWwiOiJtZXRyaWNzIiwidmFsdWUiOiJSalZxVGtWVVVWbHJWMDlRVW5Cbk5nPT0ifSx7ImZ1bmN0aW9uIjoiaHRwYXNzd2QiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo0MjAiLCJsYWJlbCI6Im1ldHJpY3MiLCJhcmdzIjoiNWFkZTZjOGM0MDU2OGFhNDJjYzgzZDdjYTdmYWFhZmZiYjRiZmY0MTM4NWU3OTE4ZmUzODBiNDJiZTZlNDdjNiIsInZhbHVlIjoiYldWMGNtbGpjem9rTW1Fa01UQWtkMFl6U0VwR1pEQkZORFJyY0ZGeVUzRkpMblJYWld4b1RWcDZkamx6WTFZdU4yVnJXRWhSTkVrNGN6aEZVakJhTVM0MGFsYz0ifV19
  .random.feeds-tls_metrics-password: eyJzZWNyZXQiOiJmZWVkcy10bHMiLCJrZXkiOiJtZXRyaWNzLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDoxNTQiLCJ2YWx1ZSI6IlJqVnFUa1ZVVVZsclYwOVFVbkJuTmc9PSIsIm91dHB1dCI6IlJqVnFUa1ZVVVZsclYwOVFVbkJuTmc9PSJ9XX0=
  .random.feeds-tls_tls.crt: eyJzZWNyZXQiOiJmZWVkcy10bHMiLCJrZXkiOiJ0bHMuY3J0IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwibGFiZWwiOiJDRVJUSUZJQ0FURS0tLS0tIiwiYXJncyI6Ijc1ODA2ZjNmNGU3MjI2OWY0N2Y0NDE0ZGNmMjc3ZWQwMWU0YmQ0ODQwN2RlN2Q0OWU5ZDIyOWZiMmY0YzZhYWEiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFUmtSRFEwRm1lV2RCZDBsQ1FXZEpVa0ZLWVU5eGQwbGtaRFZ6U0Rob00zUXlhRmRZY2s5emQwUlJXVXBMYjFwSmFIWmpUa0ZSUlV4Q1VVRjNYRzVHUkVWVFRVSkJSMEV4VlVWQmVFMUtZa2RXYTFveVZubE1WMDVvVFVJMFdFUlVTVEpOVkVsNlRWUkplazFxVlhsTmJHOVlSRlJOTWsxVVNYbFBSRWw2WEc1TmFsVjVUV3h2ZDBaRVJWTk5Ra0ZIUVRGVlJVRjRUVXBpUjFacldqSldlVXhYVG1oTlNVbENTV3BCVGtKbmEzRm9hMmxIT1hjd1FrRlJSVVpCUVU5RFhHNUJVVGhCVFVsSlFrTm5TME5CVVVWQmQycE1TRUZSYkdwQ2RHTTBlVVpWYjJWMmJVVnlhbEpEYldob1UyRXpVVlF4V1dNMGNGaEJSVkphTXlzclJsSlNYRzV3U1dONEx6SXlSa1pCWWpsTGF6ZGpibVJPZVVJMGN6Tm1hM1pHVkhaTVF6VnRSRWxDVTI5UWNHRlBUamxNYzJWV2NsUnBkamxXVlRaSmVrZFNjMEpWWEc0cmNXcENiMFl6V25Oa05FY3hSRlZCUVV3clpEaHVSRlJTTlRGa2RrMWtVMjF5UVZWR2VrWXZZM0EwZFZSeWVrRjRiVE5vYlVNNVNuWXdjVk5yU210eFhHNVFWREJ0YkZGRE0yOTNkVkpqUkZKNVlqUmhTR3BqWjJObU1VaEdabkpLV1VsWWIyTmlTbG8wYUUxTU0xUjJNak0xV2xweVVrVjBUa05oYVcwelVteHJYRzVJZVN0dFdETXhXbXRwUjBscldDOHJhelowU2pkMU4xVk1NV3hSY1cxd1dqQXhRMUo2Wm5WWGVrSTNWM1pFVTJ3cmFFSnpMM2xNVkZocVVtMVlUVFZDWEc1WGNGWkxaa2hUWjFaTVZVMVNObWxzUlM5U1JtSlFVRzl6VUZJMVdrOUlTM0E0Wm05Q1VVbEVRVkZCUW04eVJYZFlla0ZQUW1kT1ZraFJPRUpCWmpoRlhHNUNRVTFEUVhGUmQwaFJXVVJXVWpCc1FrSlpkMFpCV1VsTGQxbENRbEZWU0VGM1JVZERRM05IUVZGVlJrSjNUVU5OUVRoSFFURlZaRVYzUlVJdmQxRkdYRzVOUVUxQ1FXWTRkMGhSV1VSV1VqQlBRa0paUlVaTldtTldUazFsUVZsWk1UbHRaRFJ2ZDNCbFptbHVRWGs1YUZwTlFUQkhRMU54UjFOSllqTkVVVVZDWEc1RGQxVkJRVFJKUWtGUlFuZGxTRlpSTkdNd2N6VjJLM2gxZFZob1lUUkxhRXRCZG5sNWRFOURiSEF4YWpSaWJreDNVRFZNTVdKRFdUSnVkazByTnpSV1hHNU1NbWxrTmpaWEsyZ3JPVFJPTjI0MlJtWXpWbTF0VlZFMVdHOW9VSGR1Y0VGT1dWTllLMVpDWnl0TksyTndSMk5RZDJGV01IcERSM1J0TUVObGVtY3ZYRzQzVldsa1NUVTRiRnBsTkdwaWVreHFMM2dyV21welRrTnhVbU4yVDFZeFZGcE1VMGxMU25oaVYwVjVUMWhNZEdNMFkwOUxTVzFoY1VKeFJHUkdNV0pMWEc1a1pEbFRUV3RPTTJ0eFZXNVlPRE5PSzJJeVRYYzJOemxLU0RscWRteDFVMjFQUjNSbFlraE5RVzlQZGpZNE1XRXJjVGhrY210V1lVUXhWblZIV1RCclhHNUVkMWw2ZUhGVlQxa3pSMHhMU0ZWVFFrSldVRTVoWWpobVVrUkpOMlpyZDBaTFdXcElXRlUwTnk5VE16Qm5RVXBTYXpkTk5uTnFjSEpDZGtwS1FubHdYRzVrTTFOUVZWRTVkemxxZDI1VFRtWnlLMUpWTTI5RlRIaHdOV3RPZG5Sdk0xeHVMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExWeHVJaXdpUzJWNUlqb2lMUzB0TFMxQ1JVZEpUaUJTVTBFZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFZ4dVRVbEpSWEJCU1VKQlFVdERRVkZGUVhkcVRFaEJVV3hxUW5Sak5IbEdWVzlsZG0xRmNtcFNRMjFvYUZOaE0xRlVNVmxqTkhCWVFVVlNXak1ySzBaU1VseHVjRWxqZUM4eU1rWkdRV0k1UzJzM1kyNWtUbmxDTkhNelptdDJSbFIyVEVNMWJVUkpRbE52VUhCaFQwNDVUSE5sVm5KVWFYWTVWbFUyU1hwSFVuTkNWVnh1SzNGcVFtOUdNMXB6WkRSSE1VUlZRVUZNSzJRNGJrUlVValV4WkhaTlpGTnRja0ZWUm5wR0wyTndOSFZVY25wQmVHMHphRzFET1VwMk1IRlRhMHByY1Z4dVVGUXdiV3hSUXpOdmQzVlNZMFJTZVdJMFlVaHFZMmRqWmpGSVJtWnlTbGxKV0c5allrcGFOR2hOVEROVWRqSXpOVnBhY2xKRmRFNURZV2x0TTFKc2ExeHVTSGtyYlZnek1WcHJhVWRKYTFndksyczJkRW8zZFRkVlRERnNVWEZ0Y0Zvd01VTlNlbVoxVjNwQ04xZDJSRk5zSzJoQ2N5OTVURlJZYWxKdFdFMDFRbHh1VjNCV1MyWklVMmRXVEZWTlVqWnBiRVV2VWtaaVVGQnZjMUJTTlZwUFNFdHdPR1p2UWxGSlJFRlJRVUpCYjBsQ1FVTnVaRmRRV0dsQlIyeG9NMlZIWjF4dVRFSTRaM0ZsWjBaS05rOUNTVlZzT1ZveVdURndZa3BUYWxCVk1rYzFhVTB3ZFVod1lrVXJaMjVHYzBkTE5qaHBaVFpEUW1wQ2FGRjJTbWxpVUVwRGNGeHVkVWhqUTFBM1UxQlVabkUzU1U1bU1IVTVVbU16TDBsVWFYZ3Jjamd6VjJWemJVMXpTRXgyVmpVMUsxY3labTFITmtoaFFUSkpka052TWxkU2NWQnlVVnh1Y2tndlp5OUNMMGswWVRCRWNWUTVOM0JSU2xJdk1YUXpka1Z2UTNGU1ptcFFiM1ZrUW1Od1JscHZialJsZDA1dWMyODVVRTlvTkVSQlF6SnVkRVJOZGx4dU55OUVjMmM0VjJKcGFEQkdWbVIyVnpCVk5HOW5kSGxITlhsV1IwVkpXamRUWkRCM2NVVnBSWE14VkdkMVEyNUVZVXhaYTBwM01TODNiWEJEYzJKVVUxeHVlVFZTUTFWa1RIZEhSREZoY0hCb1MyRmhOM0pKUWtGUFFtTlRSbWQ1YzNNMFRDdElNRVkxYUc4MVFqZDFOek0wZDBnNFFrWnlaak0zVldkSEx6RkRSbHh1ZVZGUVIzaHNhME5uV1VWQk1UUjJPV2xSTVdoT2JXcERhRTVJT1hoSlpUbFlhV2hvZFhkWmRXbDJTRzRyWWtaSE5WWkpXRWRuYzJFclMxTXhaREJyV1Z4dWMwUm5WekZFUlhSTGIxcDBVak1yWlhWUFNTdFBVemN2VjFaaFVsTjZUSEJxTVZwd2JYZHFlRVI2YUcwdmNtNVFkM0V6Y1hWSFNFMUpWazlDVTNwa1pGeHVNVmRUTVU1aVFtMVdTV1p2VG5Sb1JFMXZUSGRDTUZOTmNXOUlSMHh0VVN0VFoyRk9LM1l2Y2s1QlRUTXpPVk5FU0VVclVHTlFNRU5uV1VWQk5YRlZXRnh1ZG1VeGNUSnpPRk5wWWxwTWJGbzBiMHROTWt0d2NtWjZVV1o0YUdKd1VWTndWbkJwVXpKbVZrUTNTR3Q0ZW1RdmNreHBMelJvU2xCd1puUk1VRGhGYTF4dVIzTTFaRGt2ZFRkbVVXRTVUR3BEYW5CUE5rRmlTSFExYVhSRGFGazFSRVY0UVRSS09FdFhPVmROUTFnM1kxbDNSVmxuTXpkSVkyVm1XRzk0ZVc1R1NseHVTR1l6TjAxdWN6RkNNbXhXZDFkdU9HVlZWalpvU0VjMVkwOW5PV2RoV25Ka1IzUlZOV0ZyUTJkWlFUUkxTbGxZUW1wQ2EzbzJhVmR0UjNWdmNqaEZURnh1TjJwUFFWZGtlalJuU1hoNlFuUm5NREpWTWtKclNrVnVXbE54VDJWTVNVRXZObmRoTDNaRlNXMXNkVkZtUmxOeVZVODNjbFZUTldkYVYybFlhMmd3SzF4dVNtdEtMMnBVV0ZwU1JsYzFWMnR2YVVzNVVIa3hSRUYxU1hGaFYwcFZaa05YUjI1TFNXcHhXRWhaTTBnNVJrdFdjak16UVU1M1JEZFVOMHRHTVdOS1VWeHVORk5LVHpKcGVUWnpXR1l5Vkd4VlYzQkVaalJPVVV0Q1oxRkROMnhUWm1wRk1WaHNhMkZhWkVaRlRWTTRNbVJ6UlVGamJFbDBVMWxLVTBKRk5DczNjVnh1VW5OR1RUTkxlUzlOUVhGSFREbEJTamxPVVhsc1NIWnpNMW94VFhjNVQwOWlZWEZzVW1wdmRFeEROM1ZuZVdGRmRrZHFPRlZqZGk5S01FVnlSR2hJU2x4dU9XcFZSbGxJWWtneVVrNHphMk50UldGTmJ6WTJiMHRGZDB3MFFVUlFWRkJxVFVsb1VUSXhWV3R6Ym5CSVZEY3lhbkJvWmxsWVRGWnlhbmhtTVhFM2MxeHVTakpOVEhsUlMwSm5VVU5OUjBab1owNHdkV1ZzU0RocVJUUjVORkZTVVZCV1dFRlRLMWxDZEVadlZIQjBhVUpzU1c0MmJIUXpUbXh1U0hWbGRqWlFUbHh1VlhSTU1rRjRhRFpWTWt0aFFUaFVOelIwZDB3elF6RnFTVmRzZUdweFJUUkNNRTlWY21rM1JFc3JVek4xWXpFdk0wSldhRWhxTVZkUlFVZG5ia3cyVkZ4dVNVWTRUVFZoUWxkbFowSk9iR2RoYzJoQ1lrUjBkRkEyTWpCNlJGbzFTVkI0T0dFMFdraE1ha3hEUTFwUVNWbFJWSEJETVhwUlBUMWNiaTB0TFMwdFJVNUVJRkpUUVNCUVVrbFdRVlJGSUV0RldTMHRMUzB0WEc0aWZRPT0ifSx7ImZ1bmN0aW9uIjoiZ2VuU2lnbmVkQ2VydCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjc0IiwibGFiZWwiOiJDRVJUSUZJQ0FURS0tLS0tIiwiYXJncyI6Ijk2MWM1YTZhZTA5Y2Q5YmVlOGE0OTYzMTNkZGQ4NThlNzdjOWY4MzkwNTBiOWM5ZGNhNjcxYjA1NmZmOGJkNjUiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFVDFSRFEwRnBSMmRCZDBsQ1FXZEpVa0ZRTWxCVFQwZHlhSGRpZVZCd1JWQlhNR2RKWTNaWmQwUlJXVXBMYjFwSmFIWmpUa0ZSUlV4Q1VVRjNYRzVHUkVWVFRVSkJSMEV4VlVWQmVFMUtZa2RXYTFveVZubE1WMDVvVFVJMFdFUlVTVEpOVkVsNlRWUkplazFxV1hkTk1XOVlSRlJOTWsxVVNYbFBSRWw2WEc1TmFsbDNUVEZ2ZDBoRVJXRk5RbWRIUVRGVlJVRjRUVkpaYlRsMllUTk5kVnBZYUdoaVdFSnpXbE0xZG1OdFkzZG5aMFZwVFVFd1IwTlRjVWRUU1dJelhHNUVVVVZDUVZGVlFVRTBTVUpFZDBGM1oyZEZTMEZ2U1VKQlVVTlVlWE5HUW5CQ1IwdFNOekJpZEZFd1ZGRkNUVUUzT0ZsNUt6UXJiVGs1ZEdzNGNsZzVYRzQwV1VSeWEwYzRabU16VDNWS1MweDNablZvVFROclIwSm1WMVZOTkRrMEswSTVRbGxJY25Fdk5HUm5TM3BhZW1wclExbDBVU3RZUTNFM1QweDVibTFJWEc1alNtNDVLMjF1WlhOS1NVTlNWM2Q2U1dkTVlUVkpWSFV2ZFdSVFFuSkRkWFp0UmpsRGJEWXljVlJqVEM5aVRGcFhhemhLSzNCM2JXb3dSR3BwY2paS1hHNVljeXRoWmt0SVFVeEpia2RDZGtRNWVsZFRTM056UWtWVmQwcDNTV3hMZG5GMU1VcGxPVEZYUTBkRGNEbE9ka05uTTBWMVJ5OVFXblUzUVVjNFJEQkRYRzV4UzNWVGFrRk5NSE01V2pFNFdrTlBUVTQxUlVwVFRIUlBkMlZJWWxocFJrRmhUazl5UkhWbFdXaEpXakphVm05RlZWUm9VU3N4UjFsSU9IRmFPRVJzWEc1aGRrbElVV0l5V1ZSSmJubDViR2x2VmxCdE9FNUpUMDVKTWt4RWVFVnhjbnAxV25wdVZraE5ORm8wU0ZWMlpHNUJaMDFDUVVGSGFtWnFRamhOUVRSSFhHNUJNVlZrUkhkRlFpOTNVVVZCZDBsR2IwUkJaRUpuVGxaSVUxVkZSbXBCVlVKblozSkNaMFZHUWxGalJFRlJXVWxMZDFsQ1FsRlZTRUYzU1hkRVFWbEVYRzVXVWpCVVFWRklMMEpCU1hkQlJFRm1RbWRPVmtoVFRVVkhSRUZYWjBKVVIxaEdWRlJJWjBkSFRtWmFibVZMVFV0WWJqUndkMDEyV1ZkVVFXTkNaMDVXWEc1SVVrVkZSbFJCVkdkb1JtbGlNamx5WTNrMWJHVkhSblJqUjNoc1RHMDVlVnA2UVU1Q1oydHhhR3RwUnpsM01FSkJVWE5HUVVGUFEwRlJSVUZtSzNKQ1hHNVVTSGhXTTA5cVUwUXZaRVJpTTFab2NreEdNaTluYUVKVk9VaGxWVk40TmxKcmExVTJXVEIyVDNSR1R6TnpWMDl1VjJveE5rcG1ZazV0VG1WQmFsVXZYRzVPV25CTVpXaFlablphYjI5VFkzcFBiRGxvYnpJNE9EQkxXVTF5TlZvNWFubHVOa2hNZUdGVmJIQXZUall4WTBoUGJuTXlhVVk0Y25rdldqQmpjRE5DWEc1RFVrWkNOVnBRV2tkMGVHeGxOMll3Ums1R1lWUkpTRlZwV21RdlNHeFNhV3BYYjB4Q1dpdDRlRXd3WVhaeUwwOXhXRWhsWlhOSldIbFFiVmhuUms5SFhHNVVMM0J4YkN0Q1FtSjBNVWh1U2pCMGMwSnBaRlJKTXpobFJHeGFjMmxOWkVZM1lUZGtTR3BGYmtWUWVGRTFRVUpNT0RFd05VVlJlamRyZG14a2FEUnpYRzU2TkhJNFQzaFpUREkwZWxSMFQzRllTMGhyT1ZKeEsxTlVTSE5DYWpGU2NFOU9ORWhSUVd4cE5FWktXRmwxUTFscWVqZDJiUzlWYUZaclpIazJUSE5tWEc0NFVuZHVhbFpzV0VkM2NrWllOa3BSUTBFOVBWeHVMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExWeHVJaXdpUzJWNUlqb2lMUzB0TFMxQ1JVZEpUaUJTVTBFZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFZ4dVRVbEpSVzlSU1VKQlFVdERRVkZGUVdzNGNrSlJZVkZTYVd0bE9VYzNWVTVGTUVGVVFVOHZSMDEyZFZCd2RtWmlXbEJMTVM5bFIwRTJOVUoyU0ROT2VseHVjbWxUYVRoSU4yOVVUalZDWjFneGJFUlBVR1ZRWjJaUlYwSTJObllyU0ZsRGN6SmpORFZCYlV4VlVHeDNjWFY2YVRod05XZ3pRMW92Wm5Cd00zSkRVMXh1UVd0V2MwMTVTVU15ZFZORk4zWTNibFZuWVhkeWNqVm9abEZ3WlhSeGF6TkRMeko1TWxad1VFTm1jV05LYnpsQk5EUnhLMmxXTjFCdGJubG9kME41U2x4dWVHZGlkeTlqTVd0cGNreEJVa1pOUTJORFNsTnlObkowVTFoMlpGWm5hR2R4WmxSaWQyOU9lRXhvZG5veVluVjNRblpCT1VGeGFYSnJiM2RFVGt4UVYxeHVaR1pIVVdwcVJHVlNRMVZwTjFSelNHZ3lNVFJvVVVkcVZIRjNOMjV0U1ZOSFpHMVdZVUpHUlRSVlVIUlNiVUl2UzIxbVFUVlhjbmxDTUVjNWJVVjVTbHh1T0hOd1dYRkdWRFYyUkZORWFsTk9hWGM0VWt0eE9EZHRZelV4VW5wUFIyVkNNVXd6V25kSlJFRlJRVUpCYjBndlRFaFFVSEpQTm5OV0szTTNPV2hzSzF4dU1WVjBkMkU1WlhsNFlVeHJhMnhRTm5GWFNsaFhkMVkwZDFkSGQwTnpWM1pDWWtndlZVWmlZbWxGVGxKalMwWkhkelZ1UjFCMVNXRjVSMW94ZUZWRmIxeHVkV2hqWlVkV1VrTktNWFJGZDBWcWEzVkRZM1ZhYnpVemQzVjVUell5ZDNkbWJqVnFSRkEwZEROaGFtVlZkMUpaYWpGT2VqQlNkSGxPZVc1dVZYZHRVMXh1YUZGcVNuZHdXbTVNTld0NFdHMWxORWhNYVdWc2NreDBkbTlzU2tkeVNHYzNaVXQxU1Vsa1VHaHFiMEl4WW01Tk9WSjNiWGd4ZDFSV1puWlNZU3QyWWx4dWVHNW9VWGhyZVVoSk5uVndaRVZYVTBkcE5ESnFNbWd3ZG01WWRFNTFaVkJyT0UxVGVVdFJOV3RyY0ZORmRYVXlSM2RFWWtSNVVHRkpSakpYY1VZNE9GeHVVSGhoVUdVMVowOUJiM0kzVlhWTVZFUjVTM1ZvU0dNNWFEWnpVREZvVGpGbWIyZHplU3RDYmpjNFIyMXpSVk4zYjNsa09UTldaamw2YVhVeFFYTlZSRnh1ZVUxSE5VRnZSMEpCVFVsNlNsSmtZVXczU2pKWlFtcE1TME5VVWxvNVRuQjRlV0p5ZEhvNWExRXZXbXR2YzFCU2JrOVhLMHdyWVRKQldtVlNPVzFYZEZ4dVRUTmpUalZpT0c1VldVcExaVUZXYmxNeFFYUmxPSEJqVUZGblVXZFpTblZFVDJkTFlXdG5UVGxyYkRWemFVOUVhVmRtU2t4YWRuUlVWMFZCWVVaTUwxeHVTell4YzJWcVprbFRXV3Q1WjNkRE56UldPWEJ4TUdwR2N6bDFXbEI1Wlc1a1VHRXJSM1ZJVGxaRFRYcDZjVTFpV1UxdFJFRnZSMEpCVFV4VE5scFVjVnh1T1c1alFuWjJWV2htZERJNE9IZDFRbkZ3Ymxwb2JrMVJVR2R2Y1hsSGRqY3djWGRRYkZGa1dtaFhhM0ZGWVhwWk5YWkpTaXRDUWpoSlVVSldUREJRVWx4dWRURjRPRkZMT1RGS05rZ3lhRkZ1TDNWdVYzTmxZbkpLVkVsRlJ6VllkRGs1ZHpOTk5qbHFVWFZ5ZEVSR1dtOVJlRlF2V1ROYVYzZFZRVVJhYzFWbmJWeHVWVk5PWm5aUVpHNUJSakZWYTNrMFowcDNReTkwU0RoeGRUbGxUbWNyT0dKUlJXeE9RVzlIUVdKdGRrZFhNVVJqWW1jd1FUbDRaMDAyTWtwdFRuSXJaVnh1YWxoTVdqZDVSMFIzTUZoV2FIRktXa3BCYWxGRk9EZEtaVkJXTVhSTWNWY3lUWElyU2pSTGFuaG5SM2d6VDBOMU5HaG1ObTB3VmpOTWJUWXdUbEZXSzF4dVRWUkpOak5HTUVOaVUxUldUbGg0UmxaTk15OU5VRzUwVmxsd01YaDZkSGREYkhaNk5HMVFkamREVEdObGFqVmhSak5hZEM5cFRISTRZVVpvVmpWeVVGeHVNWEo1YUdKSFRHcDRSMEpuZW1veGVTdDVSVU5uV1VWQmRUaG5Uek5FY1dNeFNtZGhUbkYyVTFoSFpVTXlPVkptVnpKelR6ZEdhamRqTVVaS1dFMTFZMXh1WnpkMVFrdFdVbWRCY2pGS2VrSkNSV2xaWVZOVk1VWlNabU5EWkdwblJGcFdiM1J6ZW1KR1pWRm1OR0YyVldndmMwZDRUalpJZFdWQllqbHFPRmRQTkZ4dVprNVVTR1p1VDNocFJURm5lRTQzYkZGSFZVaE1kME5EU0VVck0xVktUMlZKVkhCdFMxSkNaV2xhWVRkU1ptOHpibU5GY0dWSGFqUktVWFZDTTNwWGJGeHVRVkZGUTJkWlFXTjZhbGxSVDFSaVVXY3hjekE1TW1OUGEwcHZkSFpvYUhoV1NsRXhPVlIzYVdOSFVsZHlVV1l4YkVSblRVVkxkMlpvVjFCSlRtZFFVVnh1Y1VSR05uRXljblYyYUZaNGRERk1VMlZVTjJsRlQxWnVaVEJOV2xvMldXTkRRMDFzU20xc1kyZ3lSbUUxWkc1SllraFJXbGhaTkNzMlJsWTRVbXhhZEZ4dWEwdzJSRXBEVlhOWmNHOU5hVGx0UVU1U1dVUnpjRkZzWldZemQzQlFObTVtZFdKVldsSjNhV28wV1U4Mk5FdEdhV2M5UFZ4dUxTMHRMUzFGVGtRZ1VsTkJJRkJTU1ZaQlZFVWdTMFZaTFMwdExTMWNiaUo5In1dfQ==
  .random.feeds-tls_tls.key: eyJzZWNyZXQiOiJmZWVkcy10bHMiLCJrZXkiOiJ0bHMua2V5IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwibGFiZWwiOiJLRVktLS0tLSIsImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJrUkRRMEZtZVdkQmQwbENRV2RKVWtGS1lVOXhkMGxrWkRWelNEaG9NM1F5YUZkWWNrOXpkMFJSV1VwTGIxcEphSFpqVGtGUlJVeENVVUYzWEc1R1JFVlRUVUpCUjBFeFZVVkJlRTFLWWtkV2Exb3lWbmxNVjA1b1RVSTBXRVJVU1RKTlZFbDZUVlJKZWsxcVZYbE5iRzlZUkZSTk1rMVVTWGxQUkVsNlhHNU5hbFY1VFd4dmQwWkVSVk5OUWtGSFFURlZSVUY0VFVwaVIxWnJXakpXZVV4WFRtaE5TVWxDU1dwQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSUlVaQlFVOURYRzVCVVRoQlRVbEpRa05uUzBOQlVVVkJkMnBNU0VGUmJHcENkR00wZVVaVmIyVjJiVVZ5YWxKRGJXaG9VMkV6VVZReFdXTTBjRmhCUlZKYU15c3JSbEpTWEc1d1NXTjRMekl5UmtaQllqbExhemRqYm1ST2VVSTBjek5tYTNaR1ZIWk1RelZ0UkVsQ1UyOVFjR0ZQVGpsTWMyVldjbFJwZGpsV1ZUWkpla2RTYzBKVlhHNHJjV3BDYjBZelduTmtORWN4UkZWQlFVd3JaRGh1UkZSU05URmtkazFrVTIxeVFWVkdla1l2WTNBMGRWUnlla0Y0YlROb2JVTTVTbll3Y1ZOclNtdHhYRzVRVkRCdGJGRkRNMjkzZFZKalJGSjVZalJoU0dwaloyTm1NVWhHWm5KS1dVbFliMk5pU2xvMGFFMU1NMVIyTWpNMVdscHlVa1YwVGtOaGFXMHpVbXhyWEc1SWVTdHRXRE14V210cFIwbHJXQzhyYXpaMFNqZDFOMVZNTVd4UmNXMXdXakF4UTFKNlpuVlhla0kzVjNaRVUyd3JhRUp6TDNsTVZGaHFVbTFZVFRWQ1hHNVhjRlpMWmtoVFoxWk1WVTFTTm1sc1JTOVNSbUpRVUc5elVGSTFXazlJUzNBNFptOUNVVWxFUVZGQlFtOHlSWGRZZWtGUFFtZE9Wa2hST0VKQlpqaEZYRzVDUVUxRFFYRlJkMGhSV1VSV1VqQnNRa0paZDBaQldVbExkMWxDUWxGVlNFRjNSVWREUTNOSFFWRlZSa0ozVFVOTlFUaEhRVEZWWkVWM1JVSXZkMUZHWEc1TlFVMUNRV1k0ZDBoUldVUldVakJQUWtKWlJVWk5XbU5XVGsxbFFWbFpNVGx0WkRSdmQzQmxabWx1UVhrNWFGcE5RVEJIUTFOeFIxTkpZak5FVVVWQ1hHNURkMVZCUVRSSlFrRlJRbmRsU0ZaUk5HTXdjelYySzNoMWRWaG9ZVFJMYUV0QmRubDVkRTlEYkhBeGFqUmlia3gzVURWTU1XSkRXVEp1ZGswck56UldYRzVNTW1sa05qWlhLMmdyT1RST04yNDJSbVl6Vm0xdFZWRTFXRzlvVUhkdWNFRk9XVk5ZSzFaQ1p5dE5LMk53UjJOUWQyRldNSHBEUjNSdE1FTmxlbWN2WEc0M1ZXbGtTVFU0YkZwbE5HcGlla3hxTDNncldtcHpUa054VW1OMlQxWXhWRnBNVTBsTFNuaGlWMFY1VDFoTWRHTTBZMDlMU1cxaGNVSnhSR1JHTVdKTFhHNWtaRGxUVFd0T00ydHhWVzVZT0ROT0sySXlUWGMyTnpsS1NEbHFkbXgxVTIxUFIzUmxZa2hOUVc5UGRqWTRNV0VyY1Roa2NtdFdZVVF4Vm5WSFdUQnJYRzVFZDFsNmVIRlZUMWt6UjB4TFNGVlRRa0pXVUU1aFlqaG1Va1JKTjJacmQwWkxXV3BJV0ZVME55OVRNekJuUVVwU2F6ZE5Obk5xY0hKQ2RrcEtRbmx3WEc1a00xTlFWVkU1ZHpscWQyNVRUbVp5SzFKVk0yOUZUSGh3Tld0T2RuUnZNMXh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlhCQlNVSkJRVXREUVZGRlFYZHFURWhCVVd4cVFuUmpOSGxHVlc5bGRtMUZjbXBTUTIxb2FGTmhNMUZVTVZsak5IQllRVVZTV2pNckswWlNVbHh1Y0VsamVDOHlNa1pHUVdJNVMyczNZMjVrVG5sQ05ITXpabXQyUmxSMlRFTTFiVVJKUWxOdlVIQmhUMDQ1VEhObFZuSlVhWFk1VmxVMlNYcEhVbk5DVlZ4dUszRnFRbTlHTTFwelpEUkhNVVJWUVVGTUsyUTRia1JVVWpVeFpIWk5aRk50Y2tGVlJucEdMMk53TkhWVWNucEJlRzB6YUcxRE9VcDJNSEZUYTBwcmNWeHVVRlF3Yld4UlF6TnZkM1ZTWTBSU2VXSTBZVWhxWTJkalpqRklSbVp5U2xsSldHOWpZa3BhTkdoTlRETlVkakl6TlZwYWNsSkZkRTVEWVdsdE0xSnNhMXh1U0hrcmJWZ3pNVnByYVVkSmExZ3ZLMnMyZEVvM2RUZFZUREZzVVhGdGNGb3dNVU5TZW1aMVYzcENOMWQyUkZOc0syaENjeTk1VEZSWWFsSnRXRTAxUWx4dVYzQldTMlpJVTJkV1RGVk5ValpwYkVVdlVrWmlVRkJ2YzFCU05WcFBTRXR3T0dadlFsRkpSRUZSUVVKQmIwbENRVU51WkZkUVdHbEJSMnhvTTJWSFoxeHVURUk0WjNGbFowWktOazlDU1ZWc09Wb3lXVEZ3WWtwVGFsQlZNa2MxYVUwd2RVaHdZa1VyWjI1R2MwZExOamhwWlRaRFFtcENhRkYyU21saVVFcERjRnh1ZFVoalExQTNVMUJVWm5FM1NVNW1NSFU1VW1NekwwbFVhWGdyY2pnelYyVnpiVTF6U0V4MlZqVTFLMWN5Wm0xSE5raGhRVEpKZGtOdk1sZFNjVkJ5VVZ4dWNrZ3ZaeTlDTDBrMFlUQkVjVlE1TjNCUlNsSXZNWFF6ZGtWdlEzRlNabXBRYjNWa1FtTndSbHB2YmpSbGQwNXVjMjg1VUU5b05FUkJRekp1ZEVSTmRseHVOeTlFYzJjNFYySnBhREJHVm1SMlZ6QlZORzluZEhsSE5YbFdSMFZKV2pkVFpEQjNjVVZwUlhNeFZHZDFRMjVFWVV4WmEwcDNNUzgzYlhCRGMySlVVMXh1ZVRWU1ExVmtUSGRIUkRGaGNIQm9TMkZoTjNKSlFrRlBRbU5UUm1kNWMzTTBUQ3RJTUVZMWFHODFRamQxTnpNMGQwZzRRa1p5WmpNM1ZXZEhMekZEUmx4dWVWRlFSM2hzYTBObldVVkJNVFIyT1dsUk1XaE9iV3BEYUU1SU9YaEpaVGxZYVdob2RYZFpkV2wyU0c0cllrWkhOVlpKV0VkbmMyRXJTMU14WkRCcldWeHVjMFJuVnpGRVJYUkxiMXAwVWpNclpYVlBTU3RQVXpjdlYxWmhVbE42VEhCcU1WcHdiWGRxZUVSNmFHMHZjbTVRZDNFemNYVkhTRTFKVms5Q1UzcGtaRnh1TVZkVE1VNWlRbTFXU1dadlRuUm9SRTF2VEhkQ01GTk5jVzlJUjB4dFVTdFRaMkZPSzNZdmNrNUJUVE16T1ZORVNFVXJVR05RTUVObldVVkJOWEZWV0Z4dWRtVXhjVEp6T0ZOcFlscE1iRm8wYjB0Tk1rdHdjbVo2VVdaNGFHSndVVk53Vm5CcFV6Sm1Wa1EzU0d0NGVtUXZja3hwTHpSb1NsQndablJNVURoRmExeHVSM00xWkRrdmRUZG1VV0U1VEdwRGFuQlBOa0ZpU0hRMWFYUkRhRmsxUkVWNFFUUktPRXRYT1ZkTlExZzNZMWwzUlZsbk16ZElZMlZtV0c5NGVXNUdTbHh1U0dZek4wMXVjekZDTW14V2QxZHVPR1ZWVmpab1NFYzFZMDluT1dkaFduSmtSM1JWTldGclEyZFpRVFJMU2xsWVFtcENhM28yYVZkdFIzVnZjamhGVEZ4dU4ycFBRVmRrZWpSblNYaDZRblJuTURKVk1rSnJTa1Z1V2xOeFQyVk1TVUV2Tm5kaEwzWkZTVzFzZFZGbVJsTnlWVTgzY2xWVE5XZGFWMmxZYTJnd0sxeHVTbXRLTDJwVVdGcFNSbGMxVjJ0dmFVczVVSGt4UkVGMVNYRmhWMHBWWmtOWFIyNUxTV3B4V0VoWk0wZzVSa3RXY2pNelFVNTNSRGRVTjB0R01XTktVVnh1TkZOS1R6SnBlVFp6V0dZeVZHeFZWM0JFWmpST1VVdENaMUZETjJ4VFptcEZNVmhzYTJGYVpFWkZUVk00TW1SelJVRmpiRWwwVTFsS1UwSkZOQ3MzY1Z4dVVuTkdUVE5MZVM5TlFYRkhURGxCU2psT1VYbHNTSFp6TTFveFRYYzVUMDlpWVhGc1VtcHZkRXhETjNWbmVXRkZka2RxT0ZWamRpOUtNRVZ5UkdoSVNseHVPV3BWUmxsSVlrZ3lVazR6YTJOdFJXRk5ielkyYjB0RmQwdzBRVVJRVkZCcVRVbG9VVEl4Vld0emJuQklWRGN5YW5Cb1psbFlURlp5YW5obU1YRTNjMXh1U2pKTlRIbFJTMEpuVVVOTlIwWm9aMDR3ZFdWc1NEaHFSVFI1TkZGU1VWQldXRUZUSzFsQ2RFWnZWSEIwYVVKc1NXNDJiSFF6VG14dVNIVmxkalpRVGx4dVZYUk1Na0Y0YURaVk1rdGhRVGhVTnpSMGQwd3pRekZxU1Zkc2VHcHhSVFJDTUU5VmNtazNSRXNyVXpOMVl6RXZNMEpXYUVocU1WZFJRVWRuYmt3MlZGeHVTVVk0VFRWaFFsZGxaMEpPYkdkaGMyaENZa1IwZEZBMk1qQjZSRm8xU1ZCNE9HRTBXa2hNYWt4RFExcFFTVmxSVkhCRE1YcFJQVDFjYmkwdExTMHRSVTVFSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNGlmUT09In0seyJmdW5jdGlvbiI6ImdlblNpZ25lZENlcnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo3NCIsImxhYmVsIjoiS0VZLS0tLS0iLCJhcmdzIjoiOTYxYzVhNmFlMDljZDliZWU4YTQ5NjMxM2RkZDg1OGU3N2M5ZjgzOTA1MGI5YzlkY2E2NzFiMDU2ZmY4YmQ2NSIsInZhbHVlIjoiZXlKRFpYSjBJam9pTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0WEc1TlNVbEVUMVJEUTBGcFIyZEJkMGxDUVdkSlVrRlFNbEJUVDBkeWFIZGllVkJ3UlZCWE1HZEpZM1paZDBSUldVcExiMXBKYUhaalRrRlJSVXhDVVVGM1hHNUdSRVZUVFVKQlIwRXhWVVZCZUUxS1lrZFdhMW95Vm5sTVYwNW9UVUkwV0VSVVNUSk5WRWw2VFZSSmVrMXFXWGROTVc5WVJGUk5NazFVU1hsUFJFbDZYRzVOYWxsM1RURnZkMGhFUldGTlFtZEhRVEZWUlVGNFRWSlpiVGwyWVROTmRWcFlhR2hpV0VKeldsTTFkbU50WTNkblowVnBUVUV3UjBOVGNVZFRTV0l6WEc1RVVVVkNRVkZWUVVFMFNVSkVkMEYzWjJkRlMwRnZTVUpCVVVOVWVYTkdRbkJDUjB0U056QmlkRkV3VkZGQ1RVRTNPRmw1S3pRcmJUazVkR3M0Y2xnNVhHNDBXVVJ5YTBjNFptTXpUM1ZLUzB4M1puVm9UVE5yUjBKbVYxVk5ORGswSzBJNVFsbEljbkV2TkdSblMzcGFlbXByUTFsMFVTdFlRM0UzVDB4NWJtMUlYRzVqU200NUsyMXVaWE5LU1VOU1YzZDZTV2RNWVRWSlZIVXZkV1JUUW5KRGRYWnRSamxEYkRZeWNWUmpUQzlpVEZwWGF6aEtLM0IzYldvd1JHcHBjalpLWEc1WWN5dGhaa3RJUVV4SmJrZENka1E1ZWxkVFMzTnpRa1ZWZDBwM1NXeExkbkYxTVVwbE9URlhRMGREY0RsT2RrTm5NMFYxUnk5UVduVTNRVWM0UkRCRFhHNXhTM1ZUYWtGTk1ITTVXakU0V2tOUFRVNDFSVXBUVEhSUGQyVklZbGhwUmtGaFRrOXlSSFZsV1doSldqSmFWbTlGVlZSb1VTc3hSMWxJT0hGYU9FUnNYRzVoZGtsSVVXSXlXVlJKYm5sNWJHbHZWbEJ0T0U1SlQwNUpNa3hFZUVWeGNucDFXbnB1VmtoTk5GbzBTRlYyWkc1QlowMUNRVUZIYW1acVFqaE5RVFJIWEc1Qk1WVmtSSGRGUWk5M1VVVkJkMGxHYjBSQlpFSm5UbFpJVTFWRlJtcEJWVUpuWjNKQ1owVkdRbEZqUkVGUldVbExkMWxDUWxGVlNFRjNTWGRFUVZsRVhHNVdVakJVUVZGSUwwSkJTWGRCUkVGbVFtZE9Wa2hUVFVWSFJFRlhaMEpVUjFoR1ZGUklaMGRIVG1aYWJtVkxUVXRZYmpSd2QwMTJXVmRVUVdOQ1owNVdYRzVJVWtWRlJsUkJWR2RvUm1saU1qbHlZM2sxYkdWSFJuUmpSM2hzVEcwNWVWcDZRVTVDWjJ0eGFHdHBSemwzTUVKQlVYTkdRVUZQUTBGUlJVRm1LM0pDWEc1VVNIaFdNMDlxVTBRdlpFUmlNMVpvY2t4R01pOW5hRUpWT1VobFZWTjRObEpyYTFVMldUQjJUM1JHVHpOelYwOXVWMm94TmtwbVlrNXRUbVZCYWxVdlhHNU9XbkJNWldoWVpuWmFiMjlUWTNwUGJEbG9iekk0T0RCTFdVMXlOVm81YW5sdU5raE1lR0ZWYkhBdlRqWXhZMGhQYm5NeWFVWTRjbmt2V2pCamNETkNYRzVEVWtaQ05WcFFXa2QwZUd4bE4yWXdSazVHWVZSSlNGVnBXbVF2U0d4U2FXcFhiMHhDV2l0NGVFd3dZWFp5TDA5eFdFaGxaWE5KV0hsUWJWaG5SazlIWEc1VUwzQnhiQ3RDUW1KME1VaHVTakIwYzBKcFpGUkpNemhsUkd4YWMybE5aRVkzWVRka1NHcEZia1ZRZUZFMVFVSk1PREV3TlVWUmVqZHJkbXhrYURSelhHNTZOSEk0VDNoWlRESTBlbFIwVDNGWVMwaHJPVkp4SzFOVVNITkNhakZTY0U5T05FaFJRV3hwTkVaS1dGbDFRMWxxZWpkMmJTOVZhRlpyWkhrMlRITm1YRzQ0VW5kdWFsWnNXRWQzY2taWU5rcFJRMEU5UFZ4dUxTMHRMUzFGVGtRZ1EwVlNWRWxHU1VOQlZFVXRMUzB0TFZ4dUlpd2lTMlY1SWpvaUxTMHRMUzFDUlVkSlRpQlNVMEVnVUZKSlZrRlVSU0JMUlZrdExTMHRMVnh1VFVsSlJXOVJTVUpCUVV0RFFWRkZRV3M0Y2tKUllWRlNhV3RsT1VjM1ZVNUZNRUZVUVU4dlIwMTJkVkJ3ZG1aaVdsQkxNUzlsUjBFMk5VSjJTRE5PZWx4dWNtbFRhVGhJTjI5VVRqVkNaMWd4YkVSUFVHVlFaMlpSVjBJMk5uWXJTRmxEY3pKak5EVkJiVXhWVUd4M2NYVjZhVGh3TldnelExb3ZabkJ3TTNKRFUxeHVRV3RXYzAxNVNVTXlkVk5GTjNZM2JsVm5ZWGR5Y2pWb1psRndaWFJ4YXpOREx6SjVNbFp3VUVObWNXTktiemxCTkRSeEsybFdOMUJ0Ym5sb2QwTjVTbHh1ZUdkaWR5OWpNV3RwY2t4QlVrWk5RMk5EU2xOeU5uSjBVMWgyWkZabmFHZHhabFJpZDI5T2VFeG9kbm95WW5WM1FuWkJPVUZ4YVhKcmIzZEVUa3hRVjF4dVpHWkhVV3BxUkdWU1ExVnBOMVJ6U0dneU1UUm9VVWRxVkhGM04yNXRTVk5IWkcxV1lVSkdSVFJWVUhSU2JVSXZTMjFtUVRWWGNubENNRWM1YlVWNVNseHVPSE53V1hGR1ZEVjJSRk5FYWxOT2FYYzRVa3R4T0RkdFl6VXhVbnBQUjJWQ01Vd3pXbmRKUkVGUlFVSkJiMGd2VEVoUVVISlBObk5XSzNNM09XaHNLMXh1TVZWMGQyRTVaWGw0WVV4cmEyeFFObkZYU2xoWGQxWTBkMWRIZDBOelYzWkNZa2d2VlVaaVltbEZUbEpqUzBaSGR6VnVSMUIxU1dGNVIxb3hlRlZGYjF4dWRXaGpaVWRXVWtOS01YUkZkMFZxYTNWRFkzVmFielV6ZDNWNVR6WXlkM2RtYmpWcVJGQTBkRE5oYW1WVmQxSlphakZPZWpCU2RIbE9lVzV1VlhkdFUxeHVhRkZxU25kd1dtNU1OV3Q0V0cxbE5FaE1hV1ZzY2t4MGRtOXNTa2R5U0djM1pVdDFTVWxrVUdocWIwSXhZbTVOT1ZKM2JYZ3hkMVJXWm5aU1lTdDJZbHh1ZUc1b1VYaHJlVWhKTm5Wd1pFVlhVMGRwTkRKcU1tZ3dkbTVZZEU1MVpWQnJPRTFUZVV0Uk5XdHJjRk5GZFhVeVIzZEVZa1I1VUdGSlJqSlhjVVk0T0Z4dVVIaGhVR1UxWjA5QmIzSTNWWFZNVkVSNVMzVm9TR001YURaelVERm9UakZtYjJkemVTdENiamM0UjIxelJWTjNiM2xrT1ROV1pqbDZhWFV4UVhOVlJGeHVlVTFITlVGdlIwSkJUVWw2U2xKa1lVdzNTakpaUW1wTVMwTlVVbG81VG5CNGVXSnlkSG81YTFFdldtdHZjMUJTYms5WEswd3JZVEpCV21WU09XMVhkRnh1VFROalRqVmlPRzVWV1VwTFpVRldibE14UVhSbE9IQmpVRkZuVVdkWlNuVkVUMmRMWVd0blRUbHJiRFZ6YVU5RWFWZG1Ta3hhZG5SVVYwVkJZVVpNTDF4dVN6WXhjMlZxWmtsVFdXdDVaM2RETnpSV09YQnhNR3BHY3psMVdsQjVaVzVrVUdFclIzVklUbFpEVFhwNmNVMWlXVTF0UkVGdlIwSkJUVXhUTmxwVWNWeHVPVzVqUW5aMlZXaG1kREk0T0hkMVFuRndibHBvYmsxUlVHZHZjWGxIZGpjd2NYZFFiRkZrV21oWGEzRkZZWHBaTlhaSlNpdENRamhKVVVKV1REQlFVbHh1ZFRGNE9GRkxPVEZLTmtneWFGRnVMM1Z1VjNObFluSktWRWxGUnpWWWREazVkek5OTmpscVVYVnlkRVJHV205UmVGUXZXVE5hVjNkVlFVUmFjMVZuYlZ4dVZWTk9ablpRWkc1QlJqRlZhM2swWjBwM1F5OTBTRGh4ZFRsbFRtY3JPR0pSUld4T1FXOUhRV0p0ZGtkWE1VUmpZbWN3UVRsNFowMDJNa3B0VG5JclpWeHVhbGhNV2pkNVIwUjNNRmhXYUhGS1drcEJhbEZGT0RkS1pWQldNWFJNY1ZjeVRYSXJTalJMYW5oblIzZ3pUME4xTkdobU5tMHdWak5NYlRZd1RsRldLMXh1VFZSSk5qTkdNRU5pVTFSV1RsaDRSbFpOTXk5TlVHNTBWbGx3TVhoNmRIZERiSFo2TkcxUWRqZERUR05sYWpWaFJqTmFkQzlwVEhJNFlVWm9WalZ5VUZ4dU1YSjVhR0pIVEdwNFIwSm5lbW94ZVN0NVJVTm5XVVZCZFRoblR6TkVjV014U21kaFRuRjJVMWhIWlVNeU9WSm1Wekp6VHpkR2FqZGpNVVpLV0UxMVkxeHVaemQxUWt0V1VtZEJjakZLZWtKQ1JXbFpZVk5WTVVaU1ptTkRaR3BuUkZwV2IzUnplbUpHWlZGbU5HRjJWV2d2YzBkNFRqWklkV1ZCWWpscU9GZFBORnh1Wms1VVNHWnVUM2hwUlRGbmVFNDNiRkZIVlVoTWQwTkRTRVVyTTFWS1QyVkpWSEJ0UzFKQ1pXbGFZVGRTWm04emJtTkZjR1ZIYWpSS1VYVkNNM3BYYkZ4dVFWRkZRMmRaUVdONmFsbFJUMVJpVVdjeGN6QTVNbU5QYTBwdmRIWm9hSGhXU2xFeE9WUjNhV05IVWxkeVVXWXhiRVJuVFVWTGQyWm9WMUJKVG1kUVVWeHVjVVJHTm5FeWNuVjJhRlo0ZERGTVUyVlVOMmxGVDFadVpUQk5XbG8yV1dORFEwMXNTbTFzWTJneVJtRTFaRzVKWWtoUldsaFpOQ3MyUmxZNFVteGFkRnh1YTB3MlJFcERWWE5aY0c5TmFUbHRRVTVTV1VSemNGRnNaV1l6ZDNCUU5tNW1kV0pWV2xKM2FXbzBXVTgyTkV0R2FXYzlQVnh1TFMwdExTMUZUa1FnVWxOQklGQlNTVlpCVkVVZ1MwVlpMUzB0TFMxY2JpSjkifV19
  pepper: N2NlOGM5NzRiYWI2ZDZmMjY5YjYyZWVhNTM2NzQzZjQyNGYzZmE3ZjI1NDAwZjM3M2E3ZTY4ZDBlY2Q4ZTQ2Mw==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:25:07Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "966"
  uid: 041380f5-b202-4503-8d63-357ea8c93e28
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:25:06Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-values-yq5talzdfm
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "862"
  uid: 55dc458c-6813-447e-82ae-bb04747f46e7
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: bGVkZ2VyLXJ3LnRlc3RyZWNvcmRyZWxlYXNlLWtlcHRkYXRhLTEuc3Zj
  password: S0k0V1hPNjZOWkZMU0VLNkpRMjMzUlNZR1o=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpLSTRXWE82Nk5aRkxTRUs2SlEyMzNSU1lHWkBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM6NTQzMi9hcHA=
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/ledger
    zaentrum.io/owner-uid: 46cc667e-81be-496d-b1dd-ed1601d6b041
    zaentrum.io/provenance: owned
    zaentrum.io/revision: A3YGMKLFVD454AKRVNSZKH5AIG
  creationTimestamp: "2026-12-31T23:24:07Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-bind.postgres.ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "541"
  uid: c612918b-090b-416c-9177-da202ca9b3da
type: Opaque
---
apiVersion: v1
data:
  .random.ledger-account-admin_password: eyJzZWNyZXQiOiJsZWRnZXItYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInZhbHVlIjoiUzBod2MxWnFSblJ5VVZkdlNYTllZUT09Iiwib3V0cHV0IjoiUzBod2MxWnFSblJ5VVZkdlNYTllZUT09In1dfQ==
  .random.ledger-account-editor_password: eyJzZWNyZXQiOiJsZWRnZXItYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJ2YWx1ZSI6ImFEaFRNamh4ZDA4MWJYaDVjMk52ZVE9PSIsIm91dHB1dCI6ImFEaFRNamh4ZDA4MWJYaDVjMk52ZVE9PSJ9XX0=
  .random.ledger-keys_admin-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwidmFsdWUiOiJiVE53UjJadVZqZzFlSGRpTWs1alIwVjBWbkpTYTNKUCIsIm91dHB1dCI6ImJUTndSMlp1VmpnMWVIZGlNazVqUjBWMFZuSlNhM0pQIn1dfQ==
  .random.ledger-keys_app.ini: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJsYWJlbCI6InNlY3JldCIsInZhbHVlIjoiUzFGdVZEVkxTemxuVG5ZeVJEQTJXRGMxYVRkWlkxSXdZbVpWZDJrNFdsTT0iLCJvdXRwdXQiOiJTMUZ1VkRWTFN6bG5Ubll5UkRBMldEYzFhVGRaWTFJd1ltWlZkMms0V2xNPSJ9LHsiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwibGFiZWwiOiJzZWNyZXQiLCJ2YWx1ZSI6IlRrdFlkVFF3YlRod2QwUkpPVnBFZUVKdlNWcHRkalJxWms4d2NHUTFlbkE9Iiwib3V0cHV0IjoiVGt0WWRUUXdiVGh3ZDBSSk9WcEVlRUp2U1ZwdGRqUnFaazh3Y0dRMWVuQT0ifSx7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJ2YWx1ZSI6Ik1ETjRSekEwYzBWVU4wZHBZMHRHYzJ0MWNGZDZSMlF6TURKVE5IcEhiR1U9In1dfQ==
  .random.ledger-keys_cache-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJ2YWx1ZSI6Ik4waDJXRFJqYlZGdlkzSldkWFJNYkhNMFRtZz0iLCJvdXRwdXQiOiJOMGgyV0RSamJWRnZZM0pXZFhSTWJITTBUbWc9In1dfQ==
  .random.ledger-keys_cache-url: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwibGFiZWwiOiJyZWRpcyIsInZhbHVlIjoiTjBoMldEUmpiVkZ2WTNKV2RYUk1iSE0wVG1nPSIsIm91dHB1dCI6Ik4waDJXRFJqYlZGdlkzSldkWFJNYkhNMFRtZz0ifV19
  .random.ledger-keys_encryption-key: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwidmFsdWUiOiJUSE5JZWtsdlQyRlRibGRvU2tsMVJHNU5WSGRIWVdrck5GTnhPVUZOTVhsSVJHVlZOVzFoYUhseFVUMD0iLCJvdXRwdXQiOiJMc0h6SW9PYVNuV2hKSXVEbk1Ud0dhaSs0U3E5QU0xeUhEZVU1bWFoeXFRPSJ9XX0=
  .random.ledger-keys_hashed-key: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJ2YWx1ZSI6Ik1HRlJURzlZV1RGUFQybEZTRTlWTkRkeVNVbGpZM1ZtUVhobGJ6aGtObFE9Iiwib3V0cHV0IjoiTm1WbU56WXlOalUxTUdFMk5qSTRaV0k0TXprMk1UTTJOVFJpWldRMk9UbGtaRFl4T1dSa1ltWmhPR0prWkRneVl6WXhaalJqT0RFMFpEVm1aamN5TkE9PSJ9XX0=
  .random.ledger-keys_instance-id: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwidmFsdWUiOiJPREUzWkdWaU1qY3ROalU1TUMwMFltVmhMVGc0TkRZdE1tTmxPVGRoTTJJeE5HTTMiLCJvdXRwdXQiOiJPREUzWkdWaU1qY3ROalU1TUMwMFltVmhMVGc0TkRZdE1tTmxPVGRoTTJJeE5HTTMifV19
  .random.ledger-keys_salt: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOdz09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1BPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOUT09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRVPSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1nPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNQT09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTWc9PSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1UQT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik9RPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In1dfQ==
  .random.ledger-keys_smtp-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJ2YWx1ZSI6IlpXeEZTV3M0Y3pkelYzSlBVa281TmtJM1pHaHFOamRhIiwib3V0cHV0IjoiWld4RlNXczRjemR6VjNKUFVrbzVOa0kzWkdocU5qZGEifV19
  pepper: MDc5ZTk1ZGNkZWE4MGI4ZTdhMDE5NjQ3MmZmNTQyODk3OTk0NDU4NjhlYmJkODU4ZjFlMDZlY2IzY2VmMTQ4YQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:24:08Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "545"
  uid: 9e06326a-b426-4b4b-8533-f0091cdcdc76
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:24:07Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-values-3orid3xfsq
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "543"
  uid: 93a844c7-ceb2-4df4-821b-355377e1bd68
type: Opaque
