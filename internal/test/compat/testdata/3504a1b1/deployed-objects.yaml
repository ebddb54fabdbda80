---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: oZA2n5wqRYHsdpcQNweT7sMKAAvyLrg7wWP5voW9DoQ.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-1de702f3af9737a6c6334fc01b5b8479-b502cc70c29e42fc-01
  creationTimestamp: "2027-01-02T01:31:51Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: drafts
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1397"
  uid: 119ee179-f5f5-4632-88e6-ed1a96c671dd
spec:
  chart:
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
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
    name: zaentrum-addon-drafts-values-vrbe2esavx
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: drafts
    ready: 1
    reason: the rollout has not started
    restartDowntime: true
    rollingOut: true
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:54Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T01:32:43Z"
    message: 'Deployment/drafts: the rollout has not started'
    observedGeneration: 4
    reason: Progressing
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:31:59Z"
    message: 'cannot check whether the NetworkPolicy is enforced: the operator does
      not run in the pod network'
    observedGeneration: 4
    reason: Inconclusive
    status: Unknown
    type: NetworkIsolated
  - lastTransitionTime: "2027-01-02T01:32:43Z"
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
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T01:32:05Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: 8afe6188a38e39f5
      kind: Secret
      name: zaentrum-addon-drafts-values-vrbe2esavx
    values:
      accounts: admin
      host: books.example.org
      image:
        tag: 29.0.0
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-vrbe2esavx
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:c885b04d4f0db1855b55216e965b10599858ce32d35ac6f3f3a73ee64f505438
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T01:31:59Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 8afe6188a38e39f5
      kind: Secret
      name: zaentrum-addon-drafts-values-vrbe2esavx
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-vrbe2esavx
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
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
        ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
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
      url: http://drafts.apps.localhost:29553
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
    volumes:
    - name: drafts
      size: 1Gi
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
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/drafts/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - drafts-staff
    url: http://drafts.apps.localhost:29553
  valuesSecrets:
  - createdAt: "2027-01-02T01:31:51Z"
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
    - .random.last-render
    - pepper
    name: zaentrum-addon-drafts-generated
  - createdAt: "2027-01-02T01:31:51Z"
    keys:
    - token
    name: zaentrum-addon-drafts-values-vrbe2esavx
  volumeClaims:
  - drafts
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: BYfAc348LoyVzSdZDelw1zQJoKq2V0To7oC6fuMbU2M.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-c6c532c69460f6ed6694840447da8d1f-4eedf57f2dfe07c7-01
  creationTimestamp: "2027-01-02T01:32:18Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: feeds
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1348"
  uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
spec:
  chart:
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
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
    name: zaentrum-addon-feeds-values-jzszcfifqr
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: feeds
    ready: 1
    restartDowntime: true
  conditions:
  - lastTransitionTime: "2027-01-02T01:32:24Z"
    message: 7 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T01:32:39Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:32:33Z"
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
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T01:32:38Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: 7464f9374f8ed168
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: 44c47aded9d1be5f
      kind: Secret
      name: zaentrum-addon-feeds-values-jzszcfifqr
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
      name: zaentrum-addon-feeds-values-jzszcfifqr
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:6a7b0eb16f1c0c0ffea1fb80c63c52af46db5b22dfd7e4c568382cfa3a574ea8
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T01:32:33Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 7464f9374f8ed168
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: 44c47aded9d1be5f
      kind: Secret
      name: zaentrum-addon-feeds-values-jzszcfifqr
    values:
      tls: true
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-feeds-values-jzszcfifqr
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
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
        ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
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
      url: http://feeds.apps.localhost:29553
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
    volumes:
    - name: feeds
      size: 1Gi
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
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/feeds/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - feeds-staff
    url: http://feeds.apps.localhost:29553
  valuesSecrets:
  - createdAt: "2027-01-02T01:32:18Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-feeds-bind.postgres.feeds
  - createdAt: "2027-01-02T01:32:19Z"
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
    - .random.last-render
    - pepper
    name: zaentrum-addon-feeds-generated
  - createdAt: "2027-01-02T01:32:18Z"
    keys:
    - token
    name: zaentrum-addon-feeds-values-jzszcfifqr
  volumeClaims:
  - feeds
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: sxeN6C83R0B9aAAPbA2cE0eaBtMSe6wwXk-2Vxw6XYw.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-a6518e764ab08df8f0504eefc3855c89-a4b342352d2263c1-01
  creationTimestamp: "2027-01-02T01:31:09Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1055"
  uid: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
spec:
  chart:
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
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
    name: zaentrum-addon-ledger-values-inwcxek3t2
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: ledger
    ready: 1
    restartDowntime: true
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:13Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T01:31:42Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:31:24Z"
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
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T01:31:39Z"
    ready: true
    renderVersion: 2
    revision: 2
    sources:
    - digest: 3eb8ce0562911fdf
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 9b7062fa50875886
      kind: Secret
      name: zaentrum-addon-ledger-values-inwcxek3t2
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
      name: zaentrum-addon-ledger-values-inwcxek3t2
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:f2b34a165e882f1151250cbdd4b6e72d444e8d3afc2d71f3c02385d40381785f
      ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T01:31:24Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 3eb8ce0562911fdf
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 9b7062fa50875886
      kind: Secret
      name: zaentrum-addon-ledger-values-inwcxek3t2
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-inwcxek3t2
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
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
        ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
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
      url: http://ledger.apps.localhost:29553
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
    volumes:
    - name: ledger
      size: 1Gi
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
    ref: oci://127.0.0.1:36001/testrecordrelease-keptdata-2/charts/testrecordrelease-keptdata-2/ledger/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - ledger-staff
    url: http://ledger.apps.localhost:29553
  valuesSecrets:
  - createdAt: "2027-01-02T01:31:09Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2027-01-02T01:31:10Z"
    generated: true
    keys:
    - .random.last-render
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
  - createdAt: "2027-01-02T01:31:08Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-inwcxek3t2
  volumeClaims:
  - ledger
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "4"
    zaentrum.io/applied: 1bc248be7cbf9ba84e4e0bda87f2993d8989697d977cd05dfe5b12116ffc3778
  creationTimestamp: "2027-01-02T01:31:59Z"
  generation: 4
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: drafts
    zaentrum.io/component: drafts
  name: drafts
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: 119ee179-f5f5-4632-88e6-ed1a96c671dd
  resourceVersion: "1424"
  uid: 44ba37a3-2d8d-45b5-9652-223dc99369f0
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
        checksum/keys: 8e123b5e1660e5107bb1b0e7433423c44754299537d6c1c8a7a35a7e289ddb99
        zaentrum.io/values-checksum: 798f3f0c6c545bff4b47e08c1b0e6b6f2eb309679e27fc769f0ec1c11f04217c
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
  - lastTransitionTime: "2027-01-02T01:32:43Z"
    lastUpdateTime: "2027-01-02T01:32:43Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T01:31:59Z"
    lastUpdateTime: "2027-01-02T01:32:43Z"
    message: ReplicaSet "drafts-796f558cff" has successfully progressed.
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
    zaentrum.io/applied: 4efe0f4adf4b742ad223163a5704ac93b36d89986bfcd3d630fb766ec556ee45
  creationTimestamp: "2027-01-02T01:32:33Z"
  generation: 2
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
    zaentrum.io/component: feeds
  name: feeds
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
  resourceVersion: "1346"
  uid: babf2396-f2a7-47a9-92c5-61cda391218f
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
        checksum/keys: 4a30c08b2a26c1ea83753a7f2afb7b1c8bb9cc0daeec03e80a29763978cea4ab
        zaentrum.io/values-checksum: 643917409778aaa7cbe44fc64e66c2bb0205903a8750431e54f313672a3e2544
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
  - lastTransitionTime: "2027-01-02T01:32:39Z"
    lastUpdateTime: "2027-01-02T01:32:39Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T01:32:33Z"
    lastUpdateTime: "2027-01-02T01:32:39Z"
    message: ReplicaSet "feeds-6fc5889c8c" has successfully progressed.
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
    zaentrum.io/applied: 62e2dd8d30b331c87068b840fddf5df364923d9992d579b55cc985f832a4cbd2
  creationTimestamp: "2027-01-02T01:31:24Z"
  generation: 2
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: ledger
    zaentrum.io/component: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  resourceVersion: "1053"
  uid: be9ca740-4deb-4283-bc09-8f7829946da4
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
        checksum/keys: 7577e0e9683d8319c93d25f4917c6ffe016475153b55eafef1783bccad169ed1
        zaentrum.io/values-checksum: 9db6d0ef09158823b7e241205828fb4d90ff07b8702a30d21abe4aa6387641c6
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
  - lastTransitionTime: "2027-01-02T01:31:24Z"
    lastUpdateTime: "2027-01-02T01:31:25Z"
    message: ReplicaSet "ledger-54c6584d9d" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-02T01:31:41Z"
    lastUpdateTime: "2027-01-02T01:31:41Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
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
    zaentrum.io/applied: 9470216324bbe30dcd0f4f805a862f559b130438386d96cb90724b9b37d4a5c9
    zaentrum.io/owner: 119ee179-f5f5-4632-88e6-ed1a96c671dd/drafts
  creationTimestamp: "2027-01-02T01:31:59Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: drafts
  name: drafts
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1122"
  uid: e0a72d7e-a8a2-4282-920a-9fb4c6e93f69
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-e0a72d7e-a8a2-4282-920a-9fb4c6e93f69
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
    zaentrum.io/applied: 19964dd3aba82c4f7e95b5ab7ab6deef711405a81d80d22f568fe0c0426f884b
    zaentrum.io/owner: c7896035-ef61-4c3c-8394-c4a2aed8a1af/feeds
  creationTimestamp: "2027-01-02T01:32:33Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
  name: feeds
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1276"
  uid: d92807bc-cf91-4255-8a89-cef28561e911
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-d92807bc-cf91-4255-8a89-cef28561e911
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
    zaentrum.io/applied: 8d4fe0472c7f021c8db4335de8f304e0534c894ce168953b6a9244f8521d4c1a
    zaentrum.io/owner: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74/ledger
  creationTimestamp: "2027-01-02T01:31:23Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "963"
  uid: 7bc1c262-9c62-409c-b4bd-81e4ee03c2eb
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-7bc1c262-9c62-409c-b4bd-81e4ee03c2eb
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T01:32:05Z","addonUID":"119ee179-f5f5-4632-88e6-ed1a96c671dd","route":{"mode":"Isolated","access":"Roles","roles":["drafts-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}}}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T01:31:58Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-record.drafts
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1155"
  uid: cd39f89a-df69-4316-b44c-99ff4e20109d
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T01:32:38Z","addonUID":"c7896035-ef61-4c3c-8394-c4a2aed8a1af","route":{"mode":"Isolated","access":"Roles","roles":["feeds-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"},"tls":true}},"services":["postgres/feeds"]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T01:32:32Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-record.feeds
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1316"
  uid: 03b4bc6a-4754-4851-aaf1-1232dc0852eb
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T01:31:39Z","addonUID":"7a7cf20c-e083-4fcd-ab25-e9adaead3f74","route":{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}}},"services":["postgres/ledger"]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T01:31:23Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-record.ledger
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1018"
  uid: f5200617-81ec-4d14-94a5-c8176c4a10e6
---
apiVersion: v1
data:
  password: NFZWejF2Q0xOZmw1Q0NNTg==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 1917aa51241a8bbd9c476212031f41612c042756aa247974f36965f448e41e2a
  creationTimestamp: "2027-01-02T01:31:58Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: drafts
  name: drafts-account-admin
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: 119ee179-f5f5-4632-88e6-ed1a96c671dd
  resourceVersion: "1101"
  uid: 46a381f3-b97e-4b1f-bdde-6cee96529a48
type: Opaque
---
apiVersion: v1
data:
  pepper: YTI2NzdmYWY0NzkxOTdlNzI5NDBjOTc5MDY3YzM0ZDhmYzRiNjUxNTIyMDVhN2RjZDZkY2UwNDA2MTBhMmU0NQ==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 0f369f50dbe92159a9af08705b14dc0e556d788eca04b51f38207d597f453c73
  creationTimestamp: "2027-01-02T01:31:58Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: drafts
  name: drafts-inputs
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: 119ee179-f5f5-4632-88e6-ed1a96c671dd
  resourceVersion: "1104"
  uid: 0bb9f3b5-86c9-4980-a4c2-3a2bc830bf02
type: Opaque
---
apiVersion: v1
data:
  admin-password: bGRkME83ZUJrZlJEak1uRmh3UFU1OWZm
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBhOUZHUjk0TWhmTnNnd3Rna2docnJ6WVVJWm92b0JZRQpbb2F1dGhdCnNlY3JldCA9IHYwb2cxN2RaQWtiZnZOY0RVaU8xeEM0eGxjOFhRbU1ZCnNpZ25pbmdfa2V5ID0gOTc3YjMwMmU4YTViNTBmYTM3MTk1Mjg3OGZkY2E2YzY5ZDFlNTI0NQo=
  cache-password: bHhsTkRHbENEdkdmTzdtTGpNUjU=
  cache-url: cmVkaXM6Ly86bHhsTkRHbENEdkdmTzdtTGpNUjVAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: y8eygG07FEyBZdhynmDDgoJFa0jCDmIBf+zDGmVVX90=
  hashed-key: MDJkMDdhMzJkM2E3YmU4NjBmYTM1OTMzNjI4NTFmZDU2OTMxM2RmMmVlZGNjY2Q0YWNlYTFlZTI1ZTlmNzY5MA==
  instance-id: NTdiODQwOTQtM2IzOC00NmE5LTkzNjctYjNlNTIwZGMxMmQx
  salt: MzE5ZTE2MzA3MmEz
  smtp-password: RU9Wc3Y0anZkVGRKU2NVcms2YlRyeXNy
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 7b54340dcbaf9fde26c93b7d4d685230b45b4ddf8f05bd22e08d54f6bac3e2e5
  creationTimestamp: "2027-01-02T01:31:59Z"
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: drafts
  name: drafts-keys
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: drafts
    uid: 119ee179-f5f5-4632-88e6-ed1a96c671dd
  resourceVersion: "1153"
  uid: 36f3a782-f730-47eb-b177-b1d4bad5492a
type: Opaque
---
apiVersion: v1
data:
  password: cFBDZUpXOXdma1cyM0JUWQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 67c4f9641d15a6bbd3a978d6a160a34b04ceeb082bed1459428d7d85935c29b1
  creationTimestamp: "2027-01-02T01:32:32Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
  name: feeds-account-admin
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
  resourceVersion: "1259"
  uid: 5081169f-f432-4898-8493-328499342fc4
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDozUEpMQlpaNkpGVVgzWjdHTUNCTEVOR0NDNkBmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yLnN2Yzo1NDMyL2FwcA==
  pepper: MTQ5YzQ5NDkzMGM5NTg2ODViYmYzZWFjMmJhNzUxOThkZTlhMDZmMWY0NTI0ZjYxNzUwYzE0Y2UwMTVkMmUxNA==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 466a348f1ad5cc609744982baffe2592da06382b8c9fb6882418ca00f70a3fcb
  creationTimestamp: "2027-01-02T01:32:32Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
  name: feeds-inputs
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
  resourceVersion: "1261"
  uid: 4ebc2029-d5ed-4c22-b7ab-350adc7abf5d
type: Opaque
---
apiVersion: v1
data:
  admin-password: dXJ5eXgyQ2pXYVc2NUE0b0ZvTkU2bmZC
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBNa0ZpVlNXUVV4ZUhnMnBBMG00MExGZWcxYXFuRmlkMApbb2F1dGhdCnNlY3JldCA9IFFFR0dQSkFEYU1MaXZXdXRDSENwclhva0hCVFp6ckFUCnNpZ25pbmdfa2V5ID0gMGVhMzcyM2YxNTFkNGQyNTlkMTNiMTFlZTAyY2ZiZjY5OGM2Zjg1MAo=
  cache-password: N05Vc2tZQUN0SFJYakQ3R2RDUzE=
  cache-url: cmVkaXM6Ly86N05Vc2tZQUN0SFJYakQ3R2RDUzFAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: wt/nvfKGWVf0V2W1tfwcb/j2aZ4R9YCSi3w3W21Y7O0=
  hashed-key: MzJlYzcwM2Y3NTYwMWMzYWUzNTFlOTdiYjdiNDUwNjQxNjMwMjZhYmQxYTA1MWFjN2M5OWNkZDBmM2UxNzMzMQ==
  instance-id: MGMyNDUzMTItY2NmZC00YmI4LTgzMTUtZjI0N2IzZTI4YTRm
  salt: MDkzM2E2NmRjOGMy
  smtp-password: MThqOXhzQUV2SG9XWW9IWlJaZW1WMWxX
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 8a0eb22e4095ee4b2f6230a530bfb3eb80f50e9057407ff2e7bdb602d7beb548
  creationTimestamp: "2027-01-02T01:32:32Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
  name: feeds-keys
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
  resourceVersion: "1313"
  uid: ddc2448d-83c6-4db4-9fcd-2b75a561901d
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURGRENDQWZ5Z0F3SUJBZ0lSQUtFVUdmMExTMXdSeUVCUDFiNG8yMTB3RFFZSktvWklodmNOQVFFTEJRQXcKRkRFU01CQUdBMVVFQXhNSmJHVmtaMlZ5TFdOaE1CNFhEVEkzTURFd01qQXhNekl6TVZvWERUTTJNVEl6TURBeApNekl6TVZvd0ZERVNNQkFHQTFVRUF4TUpiR1ZrWjJWeUxXTmhNSUlCSWpBTkJna3Foa2lHOXcwQkFRRUZBQU9DCkFROEFNSUlCQ2dLQ0FRRUFxRVlVZitaZzBrb2swTTI2ZHdEbU9QY3EyaitrZSt5bitSU2xUY2Ywd242RENsWkoKUUlKc3J5R0ZkYzdnY2dvUkI2OUpkTk81RTBtbVVYWGRTbUtFbCtyV2hvd2lCQXpGMEliUmd5RlBWQlRqZEhGYgpFSXVwdmZLU3FRUjhBcjJ0NWZpWnhkeW1QeERrdnpYYjh4YXJselJQQk9QcmtKTzhWcklITTlwRGpsL1dEQUkrCjBzV2NCWXVGWjkrQ3JsRlVUcDEyMnI3RmpwcGtvUWhQZmlzNzN4dXloWTlPb3d0dzVYa1h3TnJwTk5HUFVZU08KbjhiS0VhZTdyUkNuWVlTUVIxTmNzVWoxcUpOK1VIL2V0T0VRUEVGcGdvVkx4Q2xNNHVSQ0FKRzR1V3B2V0VUUwpNT1N6NzZQbi9jaTljbGxSWHhOZld2MDNaU2ZPZ1I3bGpxM2FKd0lEQVFBQm8yRXdYekFPQmdOVkhROEJBZjhFCkJBTUNBcVF3SFFZRFZSMGxCQll3RkFZSUt3WUJCUVVIQXdFR0NDc0dBUVVGQndNQ01BOEdBMVVkRXdFQi93UUYKTUFNQkFmOHdIUVlEVlIwT0JCWUVGT1FVSkF3UFJDbW1OWno1VkxWV3B6Ymk1TllCTUEwR0NTcUdTSWIzRFFFQgpDd1VBQTRJQkFRQnJLWFRydVl5b0FPUldWeWhsZWFJbnhWeUVoaHhxOWF4d1UwQUkrYUJrQU9rNUsrV3g5bkg2CkxRNGM0V3p4dU90TWtmUlpwSDFYOStPZ0JKNms3b3FXSzNIdVRNWFJXWTZqWDRpanh3emxkUHNMblZIL0htSC8Kb3lyQ2MzVlgzS053YnFvU0djU0h1Z0t0V3J6a2YxcFpOQWxyd2tqQllSWUpMUzNNRTZGUitkd0tGS3RPQjBZawpwVzBSZ3VTOU5ZVDhBeThNcGYxc2ZiclgyR254UHU0dnRVWngvWUtFWWZjRWtjQXlVZ0hzbW80RHUxZWQ1Myt5CkdpbmhQb3hPaHVVMFdrV2RMaGRIQXR0d21RdGRtZnBCTUxZY1BpZGZCQ01XVTBnWGppSWJvTFlhNGV1YW1jSUEKWkM3TlZMaUlXTi9VYXpzNWhFUjQwWUNFOFlZT2pwUm0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
  htpasswd: bWV0cmljczokMmEkMTAkeVUuTkdLZmRmY3VzY3ZvVm9pTWtiZS96SkVqVmU3T05jRUt5ZU5OTmlGaVFybkRQeWxRRDI=
  metrics-password: dFBtWmFxdjh3bEVXVXlDNw==
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURPRENDQWlDZ0F3SUJBZ0lRZTFIYUpHMlpuN0RidDRqeG0vNFVuekFOQmdrcWhraUc5dzBCQVFzRkFEQVUKTVJJd0VBWURWUVFERXdsc1pXUm5aWEl0WTJFd0hoY05NamN3TVRBeU1ERXpNak00V2hjTk16WXhNak13TURFegpNak00V2pBY01Sb3dHQVlEVlFRREV4RmliMjlyY3k1bGVHRnRjR3hsTG05eVp6Q0NBU0l3RFFZSktvWklodmNOCkFRRUJCUUFEZ2dFUEFEQ0NBUW9DZ2dFQkFNNmNaQ0FWQlBJSE01Wnk2OFErbDQwdU1WcCtnTmlpKzNVT0NGLzkKL2RaanFHd2lNWnM1L2ZSaGlYRXQzYW8vQmtkNEwyMnF5eHpiaGlwZ0xpRHVDSzRxdWdJT1hWWDY4QUJZb3hxaQo2MUtmWWQrc2ljSWs0OENMQkRRdE5UZzdNRisxNzdtSlZQZjZ1OTExMWoxTU43WjFNMVUxcVE1TmsvcXR6ZlVFCkpwNXJYMUdCL25VMDZDdTNSRjRoN3VKY2VDYXoyRGMyQmQvMUxqcnh3TkZGeWtWV2E3bkczYmdUbkhvZ0thUGIKVzJ6USs3RTViU3FlR0ZzWkVzd2sxWmpXcW9HKzN1eFJzRlZ6eFJNbkZ2VHFXNUNKMzRhbzh2UnczMXpaMkhGZgprM3VHOVU1NktPWXFpZXBWQW5YQXg3YnUvYnBVOEZydHAwQjYvQmVpWjBaNjNJc0NBd0VBQWFOK01Id3dEZ1lEClZSMFBBUUgvQkFRREFnV2dNQjBHQTFVZEpRUVdNQlFHQ0NzR0FRVUZCd01CQmdnckJnRUZCUWNEQWpBTUJnTlYKSFJNQkFmOEVBakFBTUI4R0ExVWRJd1FZTUJhQUZPUVVKQXdQUkNtbU5aejVWTFZXcHpiaTVOWUJNQndHQTFVZApFUVFWTUJPQ0VXSnZiMnR6TG1WNFlXMXdiR1V1YjNKbk1BMEdDU3FHU0liM0RRRUJDd1VBQTRJQkFRQjhsUnppCndlUVdyUUZreW0rVDJYZTJSNkJsSFBEa3c5N29yTGswYUdvRFd1WUtyMWhYVFZ4RW91V0ErVzZrYkxjbEo4MTAKeFFzTUl1WlI4ZWRVVlB2K09hZ2hqaFRUL25UVFMxUGZYdVgrdDh4aENHYjhMOWxiM1JwNVZTWHBFZXlWVHRoZwpHQitJYytBNlVUQ2trOVIvVCtxRWppaU93b0hJT0MrbEw0dG5JSlREVG1RL09obi9DeW5aWi9TM3lucVFxNVRzCmxEVXdONDlJV2dkdk1KSWtkSUVnUVFJT3hVaTFTRjJPMXRKWDR5QlhGZDRuMjJ4NWNXekxLbk5lZGxnWjZVbEoKS21mcHh5NzFPQU9qYXNMenVoZXAwVENTNEFBNWE5VEVHMnNyOTIySW1YWHZnV0ZBbWdLbGhxb0NPMHlxWHlPNwpRL0twY0ExWFBpc2hlK1ViCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
  tls.key: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpNSUlFcEFJQkFBS0NBUUVBenB4a0lCVUU4Z2N6bG5McnhENlhqUzR4V242QTJLTDdkUTRJWC8zOTFtT29iQ0l4Cm16bjk5R0dKY1MzZHFqOEdSM2d2YmFyTEhOdUdLbUF1SU80SXJpcTZBZzVkVmZyd0FGaWpHcUxyVXA5aDM2eUoKd2lUandJc0VOQzAxT0Rzd1g3WHZ1WWxVOS9xNzNYWFdQVXczdG5VelZUV3BEazJUK3EzTjlRUW1ubXRmVVlIKwpkVFRvSzdkRVhpSHU0bHg0SnJQWU56WUYzL1V1T3ZIQTBVWEtSVlpydWNiZHVCT2NlaUFwbzl0YmJORDdzVGx0CktwNFlXeGtTekNUVm1OYXFnYjdlN0ZHd1ZYUEZFeWNXOU9wYmtJbmZocWp5OUhEZlhOblljVitUZTRiMVRub28KNWlxSjZsVUNkY0RIdHU3OXVsVHdXdTJuUUhyOEY2Sm5SbnJjaXdJREFRQUJBb0lCQUFtZDhQRW5XVkFVc3J1RgpoT0RoRXZmUTF4NUJ0aWlmU1hvVTJhSHlOaDhGQzRGaEJCTVlHM0NGRzdzbmFlSnpSWTBORkpRVHQ1bVR4RVp6CnJLSCt3bXVzOUhTRkM2WWxaSWQzbUx2MEttVHhvMElnaTFiOGxaZFFRVFZXaDF3ak1TaTdWTG03b1RkYnRlUGsKaU1EWXE5MHp6bHhnZjRwNVpQSnRwYUVLZk91eHVWaGRkd0svZHhrSUlvanRtN3Q1MFJlOVJpMkR6dUlxT0VBaAp3M2d4aHF3Qk01M0VxeWgwWU5OSVA4elBQdzljTGl4V2M3U3QvVGlTaXpoT3RSTGNERjQ1YVFtZE1nY2h6WnJiCmRrc2dXTHM1dHcrZU56ZElXVmsxTUN5T2t2dEVpUDhJaHdvU1VrY1J5U3JxcnVpNGIyM3Ird2xncG56djJrY3gKODZUTkdOVUNnWUVBNDhoamhtc2FoQWg2ZkVaMHNMSllnOXhXdWJlbXZ3dHpMektIbDRCTWtaTVB2QlhMUGFNWgp0RVJkVFZlODBuRHQvaGo4eE5mQklocm9TT2s3K1hwSE9rTWhRK254RTE4NTYwQTdpdkIvTVlxTHFYUGlaeEs2CnJSOVRTZVVZRHB1dTFqc2pyMmNLcXVselFZT1RBb0g2NWloTlZJT2xyS2U0LzlJd1AyeGNaODBDZ1lFQTZEU1YKdXdoQ1JEVEIzOHQyK1lpTU1aYitsdVp5bFplSDRMVS9oV3cvaEM0eUVzdWNqS1RhNnJiVExSdW10Uk5IeHNyLwptZ0VRNnNwWC96cjlqbWM1c2NPRnlzSVRHYmx3akJtVFlDbEtQTHRPNEh6KzlIMHJWcWc2U0dsanRwR1dPTFVpCmhZZm42SjhiNUF6QWoremc4aEhqOGlwT0V3MWcvejhYTXY0RVRiY0NnWUJ5eUdzbXRGZ1RTcloyWTRhdjk5OVUKNnpha3RhQUlTM3ZLdjlyR0JIZ1JMNXRSTzJaRWRDa2l4d1NCVWdJcnhZNllhZjBPTUc3NWdiZWw3aW96eUdPVwpQM2ZHNGwrQ1ZJMDZPQThKTDdIWXhDa214ZWZENnhNNDVEMHpVb2V4N00vSTB0cGpyRGdhOGpNTFE0TlVVeTJjCng1aFlTMUswVTN5TkpWejh5TjB6elFLQmdRRFVQenlkdU83WmFWL05NQzJQNlVBOEU4aWlKZ0tXdWV0NWVqS1YKd2x4TWRlMVBRTTNYd05oWnNzTlVkL0hwa2JZSi80T2pRVlkxUnI4b2pNTTNaeU5WV1dMeDhuT0RELzNRRVpDawpWUm1HYWErdmdwR0k2T0MwVlJEeEgyUUZmUTNTeDc3R1QzT3JMY1JRcjFkVU56Rm1FdlJJWm1MM0IwT2lEQWtvCmt3ZGNBUUtCZ1FEVVo2aHZaSCtUOGJWVzJSUUs3MVZFbElXZXZSYXhJbFczV0QxR0VSTmlHVXl1a3gzUUo0SmIKSFc4OW94NzR6QmtNUHhmcHduNGJ2SFRmNURpRi8yd1NLZzIzT0hXZzlUWFNCKy9VcW5Nc01GR1VORkxxWGt4Sgp3UWczUzhwQ0MwT0owNEo1M0w4am1qRlpTUUZobEo2ZjBrWW00T1lRWXNWKy96WjloQnA1bUE9PQotLS0tLUVORCBSU0EgUFJJVkFURSBLRVktLS0tLQo=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 3a4df1c92b44c14cedbd73c9353e76ec50e68279123d0c43de1c50d58ebf0724
  creationTimestamp: "2027-01-02T01:32:32Z"
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: feeds
  name: feeds-tls
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: feeds
    uid: c7896035-ef61-4c3c-8394-c4a2aed8a1af
  resourceVersion: "1314"
  uid: ac6c782f-f4c8-45c4-b051-a56eb81d60cd
type: Opaque
---
apiVersion: v1
data:
  password: blNLVDBFTnB4ZXlMQ1pXaQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: ed2f629dbe1c02baa2c4fe6d29122b391c834c0633a6187a92fd55148ee2b0a1
  creationTimestamp: "2027-01-02T01:31:23Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: ledger
  name: ledger-account-admin
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  resourceVersion: "945"
  uid: 4ffadfca-1f45-4aa3-9d06-bab752c4ca14
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDpRQkVZQlI2Vk5LUjZDVVZPUTNEV0lGNFZVUEBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMi5zdmM6NTQzMi9hcHA=
  pepper: NWI2Zjg5MDc0NWNiOTVhODNlYjk0N2RkODk2MzBjYjQ1OTI0MDUzNjY1Y2EzZWY4YjYxN2U5MGY4ZDhhNGVkZQ==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: e1866d455e8835f9f1c2b49dacec156ae908de75c586b59042d345d20d54d206
  creationTimestamp: "2027-01-02T01:31:23Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: ledger
  name: ledger-inputs
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  resourceVersion: "948"
  uid: e8b53c76-2a13-4e2c-952b-e784db9eddbd
type: Opaque
---
apiVersion: v1
data:
  admin-password: aGhOUm84TFJlV2Y5VFFDRU4yc21qenBY
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBqRzVQOHZhTllaYVppMzFJS3kyN3g3dnoydklQUjdVWgpbb2F1dGhdCnNlY3JldCA9IDNGOW02RXVxaXJzSkVma2xMSzVVWDdxRkxLRk1ObFMwCnNpZ25pbmdfa2V5ID0gM2E1NjRhMjBhNDgwNjE0NGQ5ZWIxOGI5ZmJiNDZmOWFlZDgyOGQ1Ngo=
  cache-password: dG9qcE1uT1Vadm9JNEI1dmlEMmc=
  cache-url: cmVkaXM6Ly86dG9qcE1uT1Vadm9JNEI1dmlEMmdAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: Kt6Hzvc816imi3O1GvsTjArXFRmQi75wJlWVtPet36o=
  hashed-key: OWJjNjBmZGVkOGY4MGYxZWY2MTk0ODcyNzhmM2QzZDQwNTNkMzk0NmFiZmI1OWRkMTkwY2QzZjY2MTRkMzNmYw==
  instance-id: ZGY5ZmRjOTEtMTM3MC00YWUwLTkyNmEtMTdlNjU5ZTdlYTEz
  salt: OTM2ZjBhZGE4Mzli
  smtp-password: Z2hBMzBycms2N25nR2EzblowRnkxYnBC
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 19b36870fd6ade37fae35376487fbabd9996a3a3280f30a3dd81d8a716829ca5
  creationTimestamp: "2027-01-02T01:31:23Z"
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-2-addons
    zaentrum.io/addon: ledger
  name: ledger-keys
  namespace: testrecordrelease-keptdata-2
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: ledger
    uid: 7a7cf20c-e083-4fcd-ab25-e9adaead3f74
  resourceVersion: "1016"
  uid: 19bd9c45-a3a2-4f97-bd1b-9877ea814cbe
type: Opaque
---
apiVersion: v1
data:
  .random.drafts-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWFjY291bnQtYWRtaW4iLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiMjY0MDliMWNlN2U5IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMDU5YmE4MjYwNGQ5IiwiZTJiMWYyYjVkZmZhIl0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzcwIiwiNWE1OTQxMDZhYjUyMCJdLCJ2YWx1ZSI6Ik5GWldlakYyUTB4T1ptdzFRME5OVGc9PSIsIm91dHB1dCI6Ik5GWldlakYyUTB4T1ptdzFRME5OVGc9PSJ9XX0=
  .random.drafts-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWFjY291bnQtZWRpdG9yIiwia2V5IjoicGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6ImUyYzNlNWYwZTM3YiIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjBhYzdlZmIxNGRlOCIsIjViOWRjMDIwZmNjMSJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3MCJdLCJ2YWx1ZSI6Ik1XbFBiM1JQTXpsTmFVNUZSR3hKWkE9PSIsIm91dHB1dCI6Ik1XbFBiM1JQTXpsTmFVNUZSR3hKWkE9PSJ9XX0=
  .random.drafts-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJhZG1pbi1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiNDc4MzA0ZDRiYmY0IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCJlODI2MzYyZDk0NDMiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzAiLCI1YTU5NDEwNmFiNTIwIl0sInZhbHVlIjoiYkdSa01FODNaVUpyWmxKRWFrMXVSbWgzVUZVMU9XWm0iLCJvdXRwdXQiOiJiR1JrTUU4M1pVSnJabEpFYWsxdVJtaDNVRlUxT1dabSJ9XX0=
  .random.drafts-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJhcHAuaW5pIiwicmVzdWx0cyI6W3siaWQiOiI1MjcwYjg2ODAwZjciLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJwYXRoIjoiYjNhODIxNDA3YTllIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiNjJjNWFiYTE0NTM2IiwiOGE1ZjE5ODA4NDZmIiwiMDI3NTUzNzIwMzFjIl0sInJldmlzaW9ucyI6WyI1YTU5NDEwNmFiNTIwIl0sInZhbHVlIjoiWVRsR1IxSTVORTFvWms1elozZDBaMnRuYUhKeWVsbFZTVnB2ZG05Q1dVVT0iLCJvdXRwdXQiOiJZVGxHUjFJNU5FMW9aazV6WjNkMFoydG5hSEp5ZWxsVlNWcHZkbTlDV1VVPSJ9LHsiaWQiOiJiYjVlMWZkODYyN2QiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJwYXRoIjoiN2I0NDNiNGY0MjAzIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiMTM2YmFkNzIwOTA1IiwiMWVmZGQxYWZlZTQ5IiwiMWVhNjk3MjE0NTRkIl0sInJldmlzaW9ucyI6WyI1YTU5NDEwNmFiNTIxIl0sInZhbHVlIjoiZGpCdlp6RTNaRnBCYTJKbWRrNWpSRlZwVHpGNFF6UjRiR000V0ZGdFRWaz0iLCJvdXRwdXQiOiJkakJ2WnpFM1pGcEJhMkptZGs1alJGVnBUekY0UXpSNGJHTTRXRkZ0VFZrPSJ9LHsiaWQiOiIwZWY1NGQyOTQ4MDciLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJwYXRoIjoiYmY2N2NiYjI1NjdlIiwibGFiZWwiOiJzaWduaW5nX2tleSIsInBsYWNlcyI6WyJlNTU0Yjg2MGE3NzMiLCIwYzY3NjBhN2UxYzgiLCJlNmQ3MTRlYzI1MjUiXSwicmV2aXNpb25zIjpbIjVhNTk0MTA2YWI1MjIiXSwidmFsdWUiOiJSazB6Ym1wV1YwWjBhRlo0VEVKTFNVZzFObEZJTW1wUGRFWnBkVzFSWWxrPSIsIm91dHB1dCI6Ik9UYzNZak13TW1VNFlUVmlOVEJtWVRNM01UazFNamczT0daa1kyRTJZelk1WkRGbE5USTBOUT09In1dLCJzdWJzdGl0dXRpb25zIjpbeyJyZW5kZXJlZCI6IlptTXlPRFkyT1dRMk1HRmhaR0ptTlRBM09EWXdZamhpTTJZNVpqQXdPR0ZqWkdJeFpqbGhNUT09IiwiZGVwbG95ZWQiOiJPVGMzWWpNd01tVTRZVFZpTlRCbVlUTTNNVGsxTWpnM09HWmtZMkUyWXpZNVpERmxOVEkwTlE9PSJ9XX0=
  .random.drafts-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJjYWNoZS1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiODk2NWJhZDA1NzZkIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjc0OGQzNmRkMjEwMSIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3MCIsIjVhNTk0MTA2YWI1MjAiXSwidmFsdWUiOiJiSGhzVGtSSGJFTkVka2RtVHpkdFRHcE5ValU9Iiwib3V0cHV0IjoiYkhoc1RrUkhiRU5FZGtkbVR6ZHRUR3BOVWpVPSJ9XX0=
  .random.drafts-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJjYWNoZS11cmwiLCJyZXN1bHRzIjpbeyJpZCI6Ijg5NjViYWQwNTc2ZCIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwicGF0aCI6ImQ1YjIzODE3OGVjNSIsImxhYmVsIjoiLy8iLCJwbGFjZXMiOlsiY2VjN2QwMTFjMTkyIiwiNzg3MTk0NDkwOTY5IiwiMWMxMDAyZWU4OWE4Il0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzcwIiwiNWE1OTQxMDZhYjUyMCJdLCJ2YWx1ZSI6ImJIaHNUa1JIYkVORWRrZG1UemR0VEdwTlVqVT0iLCJvdXRwdXQiOiJiSGhzVGtSSGJFTkVka2RtVHpkdFRHcE5ValU9In1dfQ==
  .random.drafts-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJlbmNyeXB0aW9uLWtleSIsInJlc3VsdHMiOlt7ImlkIjoiNmU5YmEyMDk3MDRkIiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNmJlZWRlNjgwMTYiLCIzNTc5YmYwMGJkOTgiLCI0ZTU3NzRiZDkyZTciXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzAiLCI1YTU5NDEwNmFiNTIwIl0sInZhbHVlIjoiZVRobGVXZEhNRGRHUlhsQ1dtUm9lVzV0UkVSbmIwcEdZVEJxUTBSdFNVSm1LM3BFUjIxV1ZsZzVNRDA9Iiwib3V0cHV0IjoieThleWdHMDdGRXlCWmRoeW5tRERnb0pGYTBqQ0RtSUJmK3pER21WVlg5MD0ifV19
  .random.drafts-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJoYXNoZWQta2V5IiwicmVzdWx0cyI6W3siaWQiOiI2NTMwZmI3YzQyYjEiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjViYWRjZjU0NmE2NyIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiNWE1OTQxMDZhYjUyMCJdLCJ2YWx1ZSI6ImVIazJSM0JLYWpoeE5Wa3hjakJ0UmpoR1pIVlhNSFJFVGtnNGVFbzJTMU09Iiwib3V0cHV0IjoiTURKa01EZGhNekprTTJFM1ltVTROakJtWVRNMU9UTXpOakk0TlRGbVpEVTJPVE14TTJSbU1tVmxaR05qWTJRMFlXTmxZVEZsWlRJMVpUbG1Oelk1TUE9PSJ9XSwic3Vic3RpdHV0aW9ucyI6W3sicmVuZGVyZWQiOiJNVE15WXpSak5UUTNaV1poWldSbU1tSmlNR0l5TXpjMVpHVTRNVEJqTmpKbE1qa3hZV1ppWmpJd1l6VTVZV0kzTkRoa1pqZzVaVEV5TUdFd05UazNaZz09IiwiZGVwbG95ZWQiOiJNREprTURkaE16SmtNMkUzWW1VNE5qQm1ZVE0xT1RNek5qSTROVEZtWkRVMk9UTXhNMlJtTW1WbFpHTmpZMlEwWVdObFlURmxaVEkxWlRsbU56WTVNQT09In1dfQ==
  .random.drafts-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJpbnN0YW5jZS1pZCIsInJlc3VsdHMiOlt7ImlkIjoiODgxMGY4MmJhN2E5IiwiZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNWU2YzhiNWNhNjAiLCI3YWViN2U5ZTA5ZGQiLCIwZTE5OGFjMTFiMTgiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzAiLCI1YTU5NDEwNmFiNTIwIl0sInZhbHVlIjoiTlRkaU9EUXdPVFF0TTJJek9DMDBObUU1TFRrek5qY3RZak5sTlRJd1pHTXhNbVF4Iiwib3V0cHV0IjoiTlRkaU9EUXdPVFF0TTJJek9DMDBObUU1TFRrek5qY3RZak5sTlRJd1pHTXhNbVF4In1dfQ==
  .random.drafts-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJzYWx0IiwicmVzdWx0cyI6W3siaWQiOiI5OTgwODc0Y2YxYTUiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjYmQ4ZTIxOWJlNTgiLCI3YWY2MGMxYzk2Y2MiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzAiLCI1YTU5NDEwNmFiNTIwIl0sInZhbHVlIjoiTXc9PSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifSx7ImlkIjoiN2NlZDFlNjAwMmJhIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjNjZjRjYjExZjQ4IiwiNjRhY2Y2ZDBhN2RmIl0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzcxIiwiNWE1OTQxMDZhYjUyMSJdLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJNekU1WlRFMk16QTNNbUV6In0seyJpZCI6IjNjOTMwNDgzMWQwNiIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1YmI4YmNmYTNlZSIsIjI1NzgzMWVjYmJiNiJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3MiIsIjVhNTk0MTA2YWI1MjIiXSwidmFsdWUiOiJPUT09Iiwib3V0cHV0IjoiTXpFNVpURTJNekEzTW1FeiJ9LHsiaWQiOiJhMjEwZGM4ZDY2ZDUiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJmMDY4NTMxYmE4ZDEiLCJmZmJhYzJiOGFjZGYiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzMiLCI1YTU5NDEwNmFiNTIzIl0sInZhbHVlIjoiTVRRPSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifSx7ImlkIjoiZWRlZWIxMDhkNjUyIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMTkzNjBiY2MxNWYxIiwiOGQ3MWRhOWZiYWRlIl0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzc0IiwiNWE1OTQxMDZhYjUyNCJdLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJNekU1WlRFMk16QTNNbUV6In0seyJpZCI6IjY4OTY4OGI4OWMyYyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImIxNmZmZDAzY2Q2MyIsIjkyNTFlY2UwMzdkMSJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3NSIsIjVhNTk0MTA2YWI1MjUiXSwidmFsdWUiOiJOZz09Iiwib3V0cHV0IjoiTXpFNVpURTJNekEzTW1FeiJ9LHsiaWQiOiJlYTFiN2YzZjBiY2QiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIzYzM0MTk2YWVmMmMiLCI5OWFlNTA5OWU4MmYiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzYiLCI1YTU5NDEwNmFiNTI2Il0sInZhbHVlIjoiTXc9PSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifSx7ImlkIjoiODhkMjExYjY1YTJmIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZWU5ZGNkYWQ1ZTliIiwiODFjMzcyOWY4ODczIl0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzc3IiwiNWE1OTQxMDZhYjUyNyJdLCJ2YWx1ZSI6Ik1BPT0iLCJvdXRwdXQiOiJNekU1WlRFMk16QTNNbUV6In0seyJpZCI6IjM0M2NkYjEyZDRhYiIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjJiZjI1ZDE4YWMzMiIsIjRhOTk0MDNiYTVlOSJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3OCIsIjVhNTk0MTA2YWI1MjgiXSwidmFsdWUiOiJOdz09Iiwib3V0cHV0IjoiTXpFNVpURTJNekEzTW1FeiJ9LHsiaWQiOiJhYjIzZTE2ZmY1MjkiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlNjI5M2E4ZjE3NTYiLCJiZDIxOTVmY2YzNTEiXSwicmV2aXNpb25zIjpbImFhODM3MTQzMTJjNzkiLCI1YTU5NDEwNmFiNTI5Il0sInZhbHVlIjoiTWc9PSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifSx7ImlkIjoiMzE2YzczNzljNTU3IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYTNiZmIxNTQzMTQ3IiwiZjNhYjViYTlkMzEyIl0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzcxMCIsIjVhNTk0MTA2YWI1MjEwIl0sInZhbHVlIjoiTVRBPSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifSx7ImlkIjoiNzExNWQwNjY3NzBlIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDc0OGU1N2UzZWJmIiwiZjY3ZGZkZmEzZjQ1Il0sInJldmlzaW9ucyI6WyJhYTgzNzE0MzEyYzcxMSIsIjVhNTk0MTA2YWI1MjExIl0sInZhbHVlIjoiTXc9PSIsIm91dHB1dCI6Ik16RTVaVEUyTXpBM01tRXoifV19
  .random.drafts-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJzbXRwLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiI2YTgwMDFmMDk3ODkiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiYWE4MzcxNDMxMmM3MCIsIjVhNTk0MTA2YWI1MjAiXSwidmFsdWUiOiJSVTlXYzNZMGFuWmtWR1JLVTJOVmNtczJZbFJ5ZVhOeSIsIm91dHB1dCI6IlJVOVdjM1kwYW5aa1ZHUktVMk5WY21zMllsUnllWE55In1dfQ==
  .random.last-render: eyJjaGFydCI6InNoYTI1NjpjZDc3MDE1YjY2YzM3NDk4NWIwMGQ3OGNjZGZlYmY1NDdmMTQ1M2YyMjBkZGZlYzEzMzM2MDg2YzQ3MzdhMzA5IiwidmFsdWVzIjoiODNkMmJmMGNhZjVlYjY1MDQ0MmRiOTRmOWQ2YWY3MTBlM2JjZGJmZjFjMTc4MDFiNDkyMjg5OTZjN2I3MWU2NyIsInNlYWwiOiJmMmY3ZGU3NTM2YTEiLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWFjY291bnQtYWRtaW4iLCJLZXkiOiJwYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJkcmFmdHMta2V5cyIsIktleSI6ImFkbWluLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJkcmFmdHMta2V5cyIsIktleSI6ImNhY2hlLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiY2FjaGUtdXJsIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWtleXMiLCJLZXkiOiJoYXNoZWQta2V5In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiaW5zdGFuY2UtaWQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5Ijoic210cC1wYXNzd29yZCJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsIkluZGV4IjowLCJ2YWx1ZSI6ImJIaHNUa1JIYkVORWRrZG1UemR0VEdwTlVqVT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MCwidmFsdWUiOiJiR1JrTUU4M1pVSnJabEpFYWsxdVJtaDNVRlUxT1dabSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoxLCJ2YWx1ZSI6IlJVOVdjM1kwYW5aa1ZHUktVMk5WY21zMllsUnllWE55In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwiSW5kZXgiOjAsInZhbHVlIjoiZVRobGVXZEhNRGRHUlhsQ1dtUm9lVzV0UkVSbmIwcEdZVEJxUTBSdFNVSm1LM3BFUjIxV1ZsZzVNRDA9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwiSW5kZXgiOjAsInZhbHVlIjoiTlRkaU9EUXdPVFF0TTJJek9DMDBObUU1TFRrek5qY3RZak5sTlRJd1pHTXhNbVF4In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDk5IiwiSW5kZXgiOjAsInZhbHVlIjoiZUhrMlIzQkthamh4TlZreGNqQnRSamhHWkhWWE1IUkVUa2c0ZUVvMlMxTT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MCwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEsInZhbHVlIjoiTVE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik9RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MywidmFsdWUiOiJNVFE9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjQsInZhbHVlIjoiTVE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo1LCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NiwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjcsInZhbHVlIjoiTUE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo4LCJ2YWx1ZSI6Ik53PT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6OSwidmFsdWUiOiJNZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEwLCJ2YWx1ZSI6Ik1UQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTEsInZhbHVlIjoiTXc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjowLCJ2YWx1ZSI6IllUbEdSMUk1TkUxb1prNXpaM2QwWjJ0bmFISnllbGxWU1ZwdmRtOUNXVVU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjAsInZhbHVlIjoiZGpCdlp6RTNaRnBCYTJKbWRrNWpSRlZwVHpGNFF6UjRiR000V0ZGdFRWaz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MCwidmFsdWUiOiJSazB6Ym1wV1YwWjBhRlo0VEVKTFNVZzFObEZJTW1wUGRFWnBkVzFSWWxrPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjEsInZhbHVlIjoiYkhoc1RrUkhiRU5FZGtkbVR6ZHRUR3BOVWpVPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoyLCJ2YWx1ZSI6ImJHUmtNRTgzWlVKclpsSkVhazF1Um1oM1VGVTFPV1ptIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjMsInZhbHVlIjoiUlU5V2MzWTBhblprVkdSS1UyTlZjbXMyWWxSeWVYTnkifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MSwidmFsdWUiOiJlVGhsZVdkSE1EZEdSWGxDV21Sb2VXNXRSRVJuYjBwR1lUQnFRMFJ0U1VKbUszcEVSMjFXVmxnNU1EMD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MSwidmFsdWUiOiJOVGRpT0RRd09UUXRNMkl6T0MwME5tRTVMVGt6TmpjdFlqTmxOVEl3WkdNeE1tUXgifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MSwidmFsdWUiOiJlSGsyUjNCS2FqaHhOVmt4Y2pCdFJqaEdaSFZYTUhSRVRrZzRlRW8yUzFNPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMiwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEzLCJ2YWx1ZSI6Ik1RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTQsInZhbHVlIjoiT1E9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNSwidmFsdWUiOiJNVFE9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE2LCJ2YWx1ZSI6Ik1RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTcsInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxOCwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE5LCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjAsInZhbHVlIjoiTnc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMSwidmFsdWUiOiJNZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIyLCJ2YWx1ZSI6Ik1UQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjMsInZhbHVlIjoiTXc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjoxLCJ2YWx1ZSI6IllUbEdSMUk1TkUxb1prNXpaM2QwWjJ0bmFISnllbGxWU1ZwdmRtOUNXVVU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjEsInZhbHVlIjoiZGpCdlp6RTNaRnBCYTJKbWRrNWpSRlZwVHpGNFF6UjRiR000V0ZGdFRWaz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MSwidmFsdWUiOiJSazB6Ym1wV1YwWjBhRlo0VEVKTFNVZzFObEZJTW1wUGRFWnBkVzFSWWxrPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJJbmRleCI6MCwidmFsdWUiOiJORlpXZWpGMlEweE9abXcxUTBOTlRnPT0ifV0sImRlcml2ZWQiOlsiMWFiNWZkZjYwMDdjIl19
  pepper: YTI2NzdmYWY0NzkxOTdlNzI5NDBjOTc5MDY3YzM0ZDhmYzRiNjUxNTIyMDVhN2RjZDZkY2UwNDA2MTBhMmU0NQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:31:51Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-generated
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1393"
  uid: feba1c7c-96a4-4033-bd83-7158f2096e3e
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:31:51Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-values-vrbe2esavx
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1097"
  uid: 81d26f73-8201-4cd5-8718-47d6c2ddb93b
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: ZmVlZHMtcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMi5zdmM=
  password: M1BKTEJaWjZKRlVYM1o3R01DQkxFTkdDQzY=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDozUEpMQlpaNkpGVVgzWjdHTUNCTEVOR0NDNkBmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yLnN2Yzo1NDMyL2FwcA==
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/feeds
    zaentrum.io/owner-uid: 1adedb19-777d-4a65-b9ec-24f52164a1d5
    zaentrum.io/provenance: owned
    zaentrum.io/revision: NFA44GEUVQLVMPMABGMTMIWITD
  creationTimestamp: "2027-01-02T01:32:18Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-bind.postgres.feeds
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1253"
  uid: 071927ae-8875-4e70-9572-9f9cc58f89d4
type: Opaque
---
apiVersion: v1
data:
  .random.feeds-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiI3MDlhZjQ1MmVhNTEiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2FjY291bnRzLnlhbWw6MTU4IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCIyZTFhYmJlMTQ0NzAiLCJlMmIxZjJiNWRmZmEiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sInZhbHVlIjoiY0ZCRFpVcFhPWGRtYTFjeU0wSlVXUT09Iiwib3V0cHV0IjoiY0ZCRFpVcFhPWGRtYTFjeU0wSlVXUT09In1dfQ==
  .random.feeds-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiNjE2ZDUyMDY0NGRiIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMjk1YTA5NmVhMDU1IiwiNWI5ZGMwMjBmY2MxIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMwIl0sInZhbHVlIjoiV2s5V1J6QkpkbkJoVkUxdWRUaHdiUT09Iiwib3V0cHV0IjoiV2s5V1J6QkpkbkJoVkUxdWRUaHdiUT09In1dfQ==
  .random.feeds-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiJmZTQ0MzdiNWQ5MzkiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCIsImI2OGJkNDk0ZmEzODAiXSwidmFsdWUiOiJkWEo1ZVhneVEycFhZVmMyTlVFMGIwWnZUa1UyYm1aQyIsIm91dHB1dCI6ImRYSjVlWGd5UTJwWFlWYzJOVUUwYjBadlRrVTJibVpDIn1dfQ==
  .random.feeds-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJpZCI6IjFmZjY3NjI3MzYwNyIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsInBhdGgiOiJiM2E4MjE0MDdhOWUiLCJsYWJlbCI6InNlY3JldCIsInBsYWNlcyI6WyI2MmM1YWJhMTQ1MzYiLCJhOGZlYzA5YzU0M2MiLCIwMjc1NTM3MjAzMWMiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sInZhbHVlIjoiVFd0R2FWWlRWMUZWZUdWSVp6SndRVEJ0TkRCTVJtVm5NV0Z4YmtacFpEQT0iLCJvdXRwdXQiOiJUV3RHYVZaVFYxRlZlR1ZJWnpKd1FUQnROREJNUm1Wbk1XRnhia1pwWkRBPSJ9LHsiaWQiOiJmZmU5ODMzOTI4MjMiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJwYXRoIjoiN2I0NDNiNGY0MjAzIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiMTM2YmFkNzIwOTA1IiwiMjVlMTQ1Nzk1ZTg1IiwiMWVhNjk3MjE0NTRkIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMxIiwiYjY4YmQ0OTRmYTM4MSJdLCJ2YWx1ZSI6IlVVVkhSMUJLUVVSaFRVeHBkbGQxZEVOSVEzQnlXRzlyU0VKVVducHlRVlE9Iiwib3V0cHV0IjoiVVVWSFIxQktRVVJoVFV4cGRsZDFkRU5JUTNCeVdHOXJTRUpVV25weVFWUT0ifSx7ImlkIjoiM2Y2YmU0NDUxMTZlIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODgxIiwicGF0aCI6ImJmNjdjYmIyNTY3ZSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJwbGFjZXMiOlsiZTU1NGI4NjBhNzczIiwiMmJlNjdkYWMxOGM1IiwiZTZkNzE0ZWMyNTI1Il0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMyIiwiYjY4YmQ0OTRmYTM4MiJdLCJ2YWx1ZSI6IldUUTRhblpWU1VrMGNURmFaVlZMUmtSS1kxcGlibGxvY0d0S1ZHVk1lR2s9Iiwib3V0cHV0IjoiTUdWaE16Y3lNMll4TlRGa05HUXlOVGxrTVROaU1URmxaVEF5WTJaaVpqWTVPR00yWmpnMU1BPT0ifV19
  .random.feeds-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiIyMjZkMTk1YTU5YjIiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiNGI2OWRkYjg4ZTA3IiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMwIiwiYjY4YmQ0OTRmYTM4MCJdLCJ2YWx1ZSI6Ik4wNVZjMnRaUVVOMFNGSllha1EzUjJSRFV6RT0iLCJvdXRwdXQiOiJOMDVWYzJ0WlFVTjBTRkpZYWtRM1IyUkRVekU9In1dfQ==
  .random.feeds-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImlkIjoiMjI2ZDE5NWE1OWIyIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZDViMjM4MTc4ZWM1IiwibGFiZWwiOiIvLyIsInBsYWNlcyI6WyJjZWM3ZDAxMWMxOTIiLCI4YTJkMDJmOTYzMWQiLCIxYzEwMDJlZTg5YTgiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sInZhbHVlIjoiTjA1VmMydFpRVU4wU0ZKWWFrUTNSMlJEVXpFPSIsIm91dHB1dCI6Ik4wNVZjMnRaUVVOMFNGSllha1EzUjJSRFV6RT0ifV19
  .random.feeds-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siaWQiOiI5YTkxZWNhYmRmZjMiLCJmdW5jdGlvbiI6InJhbmRCeXRlcyIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjkxODcyZDdiMTNkMCIsImY0OWY2OTcyNzExMiJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCJdLCJ2YWx1ZSI6ImQzUXZiblptUzBkWFZtWXdWakpYTVhSbWQyTmlMMm95WVZvMFVqbFpRMU5wTTNjelZ6SXhXVGRQTUQwPSIsIm91dHB1dCI6Ind0L252ZktHV1ZmMFYyVzF0ZndjYi9qMmFaNFI5WUNTaTN3M1cyMVk3TzA9In0seyJpZCI6IjhhN2UyMDgxMzVlOCIsImZ1bmN0aW9uIjoicmFuZEJ5dGVzIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjZiZWVkZTY4MDE2IiwiZDFmNTBkMmQ5ZTc5IiwiMjlmNDJmYzY5MzQzIl0sInJldmlzaW9ucyI6WyJiNjhiZDQ5NGZhMzgwIl0sInZhbHVlIjoiZDNRdmJuWm1TMGRYVm1Zd1ZqSlhNWFJtZDJOaUwyb3lZVm8wVWpsWlExTnBNM2N6VnpJeFdUZFBNRDA9Iiwib3V0cHV0Ijoid3QvbnZmS0dXVmYwVjJXMXRmd2NiL2oyYVo0UjlZQ1NpM3czVzIxWTdPMD0ifV19
  .random.feeds-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJpZCI6IjZjMDBjZTVmMzM0OSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ5OSIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiNDhiMDgyZWI5ZGUzIiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMwIiwiYjY4YmQ0OTRmYTM4MCJdLCJ2YWx1ZSI6IlVUUk9OM0pFWTJwV2JFSTFXbE5JWkhwalQweHNNa2R6YzFCQldHWnVSMDg9Iiwib3V0cHV0IjoiTXpKbFl6Y3dNMlkzTlRZd01XTXpZV1V6TlRGbE9UZGlZamRpTkRVd05qUXhOak13TWpaaFltUXhZVEExTVdGak4yTTVPV05rWkRCbU0yVXhOek16TVE9PSJ9XX0=
  .random.feeds-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siaWQiOiJjNWIyMmI5MDU0ZTAiLCJmdW5jdGlvbiI6InV1aWR2NCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1ZTZjOGI1Y2E2MCIsIjM4NjFhMjA2MWU2NSIsIjBlMTk4YWMxMWIxOCJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCIsImI2OGJkNDk0ZmEzODAiXSwidmFsdWUiOiJNR015TkRVek1USXRZMk5tWkMwMFltSTRMVGd6TVRVdFpqSTBOMkl6WlRJNFlUUm0iLCJvdXRwdXQiOiJNR015TkRVek1USXRZMk5tWkMwMFltSTRMVGd6TVRVdFpqSTBOMkl6WlRJNFlUUm0ifV19
  .random.feeds-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJpZCI6IjliMjczYjAxMjRiYSIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImNiZDhlMjE5YmU1OCIsIjdhZjYwYzFjOTZjYyJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCIsImI2OGJkNDk0ZmEzODAiXSwidmFsdWUiOiJNQT09Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9LHsiaWQiOiI1ZjI1Mjg2ZWEwM2UiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiM2NmNGNiMTFmNDgiLCI2NGFjZjZkMGE3ZGYiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzEiLCJiNjhiZDQ5NGZhMzgxIl0sInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6Ik1Ea3pNMkUyTm1Sak9HTXkifSx7ImlkIjoiY2QxNDQ4ZTVjYzEwIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDViYjhiY2ZhM2VlIiwiMjU3ODMxZWNiYmI2Il0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMyIiwiYjY4YmQ0OTRmYTM4MiJdLCJ2YWx1ZSI6Ik13PT0iLCJvdXRwdXQiOiJNRGt6TTJFMk5tUmpPR015In0seyJpZCI6Ijk4YjU4OTUyZjVjMCIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImYwNjg1MzFiYThkMSIsImZmYmFjMmI4YWNkZiJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMyIsImI2OGJkNDk0ZmEzODMiXSwidmFsdWUiOiJNdz09Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9LHsiaWQiOiJmNGZkMzUzYWI1MmQiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIxOTM2MGJjYzE1ZjEiLCI4ZDcxZGE5ZmJhZGUiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzQiLCJiNjhiZDQ5NGZhMzg0Il0sInZhbHVlIjoiTVRBPSIsIm91dHB1dCI6Ik1Ea3pNMkUyTm1Sak9HTXkifSx7ImlkIjoiZDc5MWM5YzQxZGVjIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjE2ZmZkMDNjZDYzIiwiOTI1MWVjZTAzN2QxIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWM1IiwiYjY4YmQ0OTRmYTM4NSJdLCJ2YWx1ZSI6Ik5nPT0iLCJvdXRwdXQiOiJNRGt6TTJFMk5tUmpPR015In0seyJpZCI6ImVhZTJlOGMzMWFjMyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjNjMzQxOTZhZWYyYyIsIjk5YWU1MDk5ZTgyZiJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjNiIsImI2OGJkNDk0ZmEzODYiXSwidmFsdWUiOiJOZz09Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9LHsiaWQiOiI4MDM2MDRlYWRhNmIiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlZTlkY2RhZDVlOWIiLCI4MWMzNzI5Zjg4NzMiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzciLCJiNjhiZDQ5NGZhMzg3Il0sInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik1Ea3pNMkUyTm1Sak9HTXkifSx7ImlkIjoiZDdjZWQzZmY3MDNkIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMmJmMjVkMThhYzMyIiwiNGE5OTQwM2JhNWU5Il0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWM4IiwiYjY4YmQ0OTRmYTM4OCJdLCJ2YWx1ZSI6Ik1UST0iLCJvdXRwdXQiOiJNRGt6TTJFMk5tUmpPR015In0seyJpZCI6IjUxOGI0OGRiMmMyNCIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImU2MjkzYThmMTc1NiIsImJkMjE5NWZjZjM1MSJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjOSIsImI2OGJkNDk0ZmEzODkiXSwidmFsdWUiOiJPQT09Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9LHsiaWQiOiIzMzgyMWFhOWE0NDIiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJhM2JmYjE1NDMxNDciLCJmM2FiNWJhOWQzMTIiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzEwIiwiYjY4YmQ0OTRmYTM4MTAiXSwidmFsdWUiOiJNVEk9Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9LHsiaWQiOiI0NGE4MzBlZDE0ZGYiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNzQ4ZTU3ZTNlYmYiLCJmNjdkZmRmYTNmNDUiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzExIiwiYjY4YmQ0OTRmYTM4MTEiXSwidmFsdWUiOiJNZz09Iiwib3V0cHV0IjoiTURrek0yRTJObVJqT0dNeSJ9XX0=
  .random.feeds-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6IjMzZjFmMTc3NzZmNyIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyIyYjU5NDZlNWY0YWMwIiwiYjY4YmQ0OTRmYTM4MCJdLCJ2YWx1ZSI6Ik1UaHFPWGh6UVVWMlNHOVhXVzlJV2xKYVpXMVdNV3hYIiwib3V0cHV0IjoiTVRocU9YaHpRVVYyU0c5WFdXOUlXbEphWlcxV01XeFgifV19
  .random.feeds-tls_ca.crt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoiY2EuY3J0IiwicmVzdWx0cyI6W3siaWQiOiI4Y2JhYTEzNWI3ODYiLCJmdW5jdGlvbiI6ImdlbkNBIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MzMiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImM2YzRlNTAyNDJhOSIsIjVlY2MxN2MxNTljNiIsImZiYzBhNmEwNmY3MSJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCIsImI2OGJkNDk0ZmEzODAiXSwiYXJncyI6Ijc1ODA2ZjNmNGU3MjI2OWY0N2Y0NDE0ZGNmMjc3ZWQwMWU0YmQ0ODQwN2RlN2Q0OWU5ZDIyOWZiMmY0YzZhYWEiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFUmtSRFEwRm1lV2RCZDBsQ1FXZEpVa0ZMUlZWSFpqQk1VekYzVW5sRlFsQXhZalJ2TWpFd2QwUlJXVXBMYjFwSmFIWmpUa0ZSUlV4Q1VVRjNYRzVHUkVWVFRVSkJSMEV4VlVWQmVFMUtZa2RXYTFveVZubE1WMDVvVFVJMFdFUlVTVE5OUkVWM1RXcEJlRTE2U1hwTlZtOVlSRlJOTWsxVVNYcE5SRUY0WEc1TmVrbDZUVlp2ZDBaRVJWTk5Ra0ZIUVRGVlJVRjRUVXBpUjFacldqSldlVXhYVG1oTlNVbENTV3BCVGtKbmEzRm9hMmxIT1hjd1FrRlJSVVpCUVU5RFhHNUJVVGhCVFVsSlFrTm5TME5CVVVWQmNVVlpWV1lyV21jd2EyOXJNRTB5Tm1SM1JHMVBVR054TW1vcmEyVXJlVzRyVWxOc1ZHTm1NSGR1TmtSRGJGcEtYRzVSU1VwemNubEhSbVJqTjJkaloyOVNRalk1U21ST1R6VkZNRzF0VlZoWVpGTnRTMFZzSzNKWGFHOTNhVUpCZWtZd1NXSlNaM2xHVUZaQ1ZHcGtTRVppWEc1RlNYVndkbVpMVTNGUlVqaEJjakowTldacFduaGtlVzFRZUVScmRucFlZamg0WVhKc2VsSlFRazlRY210S1R6aFdja2xJVFRsd1JHcHNMMWRFUVVrclhHNHdjMWRqUWxsMVJsbzVLME55YkVaVlZIQXhNakp5TjBacWNIQnJiMUZvVUdacGN6Y3plSFY1YUZrNVQyOTNkSGMxV0d0WWQwNXljRTVPUjFCVldWTlBYRzV1T0dKTFJXRmxOM0pTUTI1WldWTlJVakZPWTNOVmFqRnhTazRyVlVndlpYUlBSVkZRUlVad1oyOVdUSGhEYkUwMGRWSkRRVXBITkhWWGNIWlhSVlJUWEc1TlQxTjZOelpRYmk5amFUbGpiR3hTV0hoT1psZDJNRE5hVTJaUFoxSTNiR3B4TTJGS2QwbEVRVkZCUW04eVJYZFlla0ZQUW1kT1ZraFJPRUpCWmpoRlhHNUNRVTFEUVhGUmQwaFJXVVJXVWpCc1FrSlpkMFpCV1VsTGQxbENRbEZWU0VGM1JVZERRM05IUVZGVlJrSjNUVU5OUVRoSFFURlZaRVYzUlVJdmQxRkdYRzVOUVUxQ1FXWTRkMGhSV1VSV1VqQlBRa0paUlVaUFVWVktRWGRRVWtOdGJVNWFlalZXVEZaWGNIcGlhVFZPV1VKTlFUQkhRMU54UjFOSllqTkVVVVZDWEc1RGQxVkJRVFJKUWtGUlFuSkxXRlJ5ZFZsNWIwRlBVbGRXZVdoc1pXRkpibmhXZVVWb2FIaHhPV0Y0ZDFVd1FVa3JZVUpyUVU5ck5Vc3JWM2c1YmtnMlhHNU1VVFJqTkZkNmVIVlBkRTFyWmxKYWNFZ3hXRGtyVDJkQ1NqWnJOMjl4VjBzelNIVlVUVmhTVjFrMmFsZzBhV3A0ZDNwc1pGQnpURzVXU0M5SWJVZ3ZYRzV2ZVhKRFl6TldXRE5MVG5kaWNXOVRSMk5UU0hWblMzUlhjbnByWmpGd1drNUJiSEozYTJwQ1dWSlpTa3hUTTAxRk5rWlNLMlIzUzBaTGRFOUNNRmxyWEc1d1Z6QlNaM1ZUT1U1WlZEaEJlVGhOY0dZeGMyWmljbGd5UjI1NFVIVTBkblJWV25ndldVdEZXV1pqUld0alFYbFZaMGh6Ylc4MFJIVXhaV1ExTXl0NVhHNUhhVzVvVUc5NFQyaDFWVEJYYTFka1RHaGtTRUYwZEhkdFVYUmtiV1p3UWsxTVdXTlFhV1JtUWtOTlYxVXdaMWhxYVVsaWIweFpZVFJsZFdGdFkwbEJYRzVhUXpkT1ZreHBTVmRPTDFWaGVuTTFhRVZTTkRCWlEwVTRXVmxQYW5CU2JWeHVMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExWeHVJaXdpUzJWNUlqb2lMUzB0TFMxQ1JVZEpUaUJTVTBFZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFZ4dVRVbEpSWEJCU1VKQlFVdERRVkZGUVhGRldWVm1LMXBuTUd0dmF6Qk5NalprZDBSdFQxQmpjVEpxSzJ0bEszbHVLMUpUYkZSalpqQjNialpFUTJ4YVNseHVVVWxLYzNKNVIwWmtZemRuWTJkdlVrSTJPVXBrVGs4MVJUQnRiVlZZV0dSVGJVdEZiQ3R5VjJodmQybENRWHBHTUVsaVVtZDVSbEJXUWxScVpFaEdZbHh1UlVsMWNIWm1TMU54VVZJNFFYSXlkRFZtYVZwNFpIbHRVSGhFYTNaNldHSTRlR0Z5YkhwU1VFSlBVSEpyU2s4NFZuSkpTRTA1Y0VScWJDOVhSRUZKSzF4dU1ITlhZMEpaZFVaYU9TdERjbXhHVlZSd01USXljamRHYW5Cd2EyOVJhRkJtYVhNM00zaDFlV2haT1U5dmQzUjNOVmhyV0hkT2NuQk9Ua2RRVlZsVFQxeHViamhpUzBWaFpUZHlVa051V1ZsVFVWSXhUbU56VldveGNVcE9LMVZJTDJWMFQwVlJVRVZHY0dkdlZreDRRMnhOTkhWU1EwRktSelIxVjNCMlYwVlVVMXh1VFU5VGVqYzJVRzR2WTJrNVkyeHNVbGg0VG1aWGRqQXpXbE5tVDJkU04yeHFjVE5oU25kSlJFRlJRVUpCYjBsQ1FVTnRRWFl5VjJOVFNqQldUa2RrWWx4dWJHNVljbVowZW13clYyWkRPSEZ4ZEM4ckwzSkxObTh6WlhsTVRsZFVlV1pqTkcwMWIxWjZRV2M0TkN0eVFsUXdZbkZpWVd0T0swUnhUVFJrUTBONGJseHVVMkZGYWtVeGFqQjZkSGcwYVRWek9FZDZORWhSYmpFMVNtSjFlazk2V25CRWRrUlNkMXBtWWpCR2FHNW9jalpYVldWSE5tOTRTM1ZFVlV4WmR6bEtNVnh1VldvMWRXaFFkbE5LZG5Od2VUbDJiekZFWWpsNVpFUTRUVVpXV1RNeFNtOXFUakphVlVGNWRIQndURmxLYVZSblJFNWxhamRKVlU5d2JHeEtZemhhTlZ4dVFrdE1VV1ptYmxWVE5qaFJUMjR3V1U5UGVYWlRRVTFOVUdOWWRVNDFXa3BZU0RSalYzVkZZVGxwZG5Cc2VIVmljV0ZCWlU5MFJteHhaeTh5WkUxalVseHVRekEzZEZWV1dtUmlWa1l5YTNweWNIQnFWbkF5YTFodGVVTk5ZbEo1WldsTVkyVTBTSGhHVGtaQ09GRTNMMWRzYXpad2NtbHdSemc1YW5sWlRtMUJNVnh1YVRSc2IweHJSVU5uV1VWQk1sQmhhRWd4T0N0NlprRlVXWEJZV0ZodmFYZ3lkamxzUzFCelN6SkVaV1IyZEVWcU0za3dLekkyVFdvMFMxbFZjMGt2SzF4dVZtSlZTbG96Tmt0aU9VVnRVQ3N5VFZjMWRWSkRTbGRQUVVVd1J6RXpUV3RGVlVJcmQzTnJPR2R1VGpSblJUVjNOazFWWW5oTlNEQk5kamsySzJsc1YxeHVXR1pwWkU5MVp6QkxWRXBSVFdaVFUxaE5Rakk1TTAxT1RFdFhTMFJuUnpKeGMwVTRVa0ZXUkhrdlJYaFhObWM1T0N0V1ZqVXZhME5uV1VWQmVHOTZUVnh1U1dwU2JFVTBlRXA0Ymt0Rk4xTlNlWEZIU2tkMmRVRTFRMVZrU0dOeVFqRk9XV1ZFYUVvdlJub3JkRlJ6YUV0QldERmpWSE5VZUdFcmFsaE9jak40U0Z4dUsybE1UR2RGV1ZsMWRFdHJkVVpwUTFCb2FVSTRaMmcxTDJWMGNtOUViVmRxYjNnNVp6WjVMMnRPTkZSeWQxZ3ZNVTFSYW5KMGIwUkJRa3B5WlRVek1WeHVXbVZPYUZKdlJsZGxUVXhKY21KQ1NGSXdXV04wY1dGQksxbFpZa0pMZURSdVFXTnliWGc0UTJkWlJVRjBWMjl5ZFZnMk4yeG9hM0pNUjBSallqaG9aVnh1TlhnMWMyRk5URnBCTkdkc2JEVjBjVzlxT1VRNGQxWk1hRFZzTTJKV1pFcDBSVXR1VGxkdGFYVm1TM0JUUVZWTFQzTk5kV3d6TTNRcllWSjFiSGhLU1Z4dU1EQkJXbVpwWjJ0T00xQXdRekV3VEc1cFlrdHVSa0ZPVEN0T1pEUm1WbFZ4VldseWREaHFXR0pMWTAxV1YydExVbEpKVG5BNFZVVXZRazFFUWpock5WeHVRWHBwUjJWME0yOUlXWGd3TWtFMGNXd3hhRzgxTkd0RFoxbENka2RGTUVsUWIxUnVORlJHVDJoeWJERTNNVlIzWm5KNlZFSkxZMnhXSzNKVll6UlFRbHh1ZUdWbFJFSTVjM0JOWVZkT1JpdHJXV0kyUzI1SmRuaE5NRVp2WTJaTkwxSlhSRXhDZGxoalRUUmtkMnhCWmtWMVUxbDNPRWg0TkZSUkszcGxjRUp3Ymx4dUwwcG5iVmQ2ZURsR1MxZDVOSGR3TkhoS05uRnpXRmhKVkc5WmVHcDJja2RZWlc5TFFqQnBXa2hZVVc5TE1rSlhjM2hhVWpWUGVEVnpaRE5uVTFwcVlWeHVlRkJDVkZKUlMwSm5VVU4wVjNWTGRqbDJibHAyV0VGQ1NuaEhXVTVTVUdaV2VFdzJSMXBRWnpscFNFdEtjRGgzTVd4WmJqSnFNbnBFU2pCUFdreDZibHh1VUM5VmMyeGlVeXRoVlZGVE9XbFpNMUp4UTNweGJFc3JNVXBTTlVoeksyZFFUa2xMZEVSdlNFMWFRazlpY0hSbWVFWm1ZWE5RTnpGQ01qQnNNbmRwWlZ4dWJYQjZPVEJVUjBKcVRtTkJRelJIUXpsNmNubElaamwyU2twTFlsSjBUMjVKTUc5dGRYcEljVTlyS3pacFZXZFVSblpVUkdOQlBUMWNiaTB0TFMwdFJVNUVJRkpUUVNCUVVrbFdRVlJGSUV0RldTMHRMUzB0WEc0aWZRPT0ifV19
  .random.feeds-tls_htpasswd: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoiaHRwYXNzd2QiLCJyZXN1bHRzIjpbeyJpZCI6IjFmNDZjMDQzYTg1MSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MTU0IiwicGF0aCI6IjE3N2E3ZWEzNjExZiIsImxhYmVsIjoibWV0cmljcyIsInBsYWNlcyI6WyI5Yjk4MTg5NWMwMmQiLCJmYjAzMTlhNThiYjMiLCI2MjQzYzczNDJhYmMiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sInZhbHVlIjoiZEZCdFdtRnhkamgzYkVWWFZYbEROdz09In0seyJpZCI6IjdjNzA2ODQ4ZmEyYyIsImZ1bmN0aW9uIjoiaHRwYXNzd2QiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo0MjAiLCJwYXRoIjoiMTc3YTdlYTM2MTFmIiwibGFiZWwiOiJtZXRyaWNzIiwicGxhY2VzIjpbIjI5ZjdhNmRlMTBhNyIsIjYxMDVmMTM1MTY5YyIsIjU3MWYxYjM5MzEzYiJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMSIsImI2OGJkNDk0ZmEzODEiXSwiYXJncyI6IjRhODQ0MmRmYjRlODAwNTJlY2FjYTM4NGJiNGE4ZDdhNThjYzdkMzM2YmE4MzFhOTYyMWU3NzY2MmZiOWQ4ZTIiLCJ2YWx1ZSI6ImJXVjBjbWxqY3pva01tRWtNVEFrZVZVdVRrZExabVJtWTNWelkzWnZWbTlwVFd0aVpTOTZTa1ZxVm1VM1QwNWpSVXQ1WlU1T1RtbEdhVkZ5YmtSUWVXeFJSREk9In1dfQ==
  .random.feeds-tls_metrics-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoibWV0cmljcy1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiMWY0NmMwNDNhODUxIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDoxNTQiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImJiMzFhMWU1YTMwNyIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMCIsImI2OGJkNDk0ZmEzODAiXSwidmFsdWUiOiJkRkJ0V21GeGRqaDNiRVZYVlhsRE53PT0iLCJvdXRwdXQiOiJkRkJ0V21GeGRqaDNiRVZYVlhsRE53PT0ifV19
  .random.feeds-tls_tls.crt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoidGxzLmNydCIsInJlc3VsdHMiOlt7ImlkIjoiOGNiYWExMzViNzg2IiwiZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjNmM0ZTUwMjQyYTkiLCI1ZWNjMTdjMTU5YzYiLCI3MzJjMDkxOTdlNTEiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJrUkRRMEZtZVdkQmQwbENRV2RKVWtGTFJWVkhaakJNVXpGM1VubEZRbEF4WWpSdk1qRXdkMFJSV1VwTGIxcEphSFpqVGtGUlJVeENVVUYzWEc1R1JFVlRUVUpCUjBFeFZVVkJlRTFLWWtkV2Exb3lWbmxNVjA1b1RVSTBXRVJVU1ROTlJFVjNUV3BCZUUxNlNYcE5WbTlZUkZSTk1rMVVTWHBOUkVGNFhHNU5la2w2VFZadmQwWkVSVk5OUWtGSFFURlZSVUY0VFVwaVIxWnJXakpXZVV4WFRtaE5TVWxDU1dwQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSUlVaQlFVOURYRzVCVVRoQlRVbEpRa05uUzBOQlVVVkJjVVZaVldZcldtY3dhMjlyTUUweU5tUjNSRzFQVUdOeE1tb3JhMlVyZVc0clVsTnNWR05tTUhkdU5rUkRiRnBLWEc1UlNVcHpjbmxIUm1Sak4yZGpaMjlTUWpZNVNtUk9UelZGTUcxdFZWaFlaRk50UzBWc0szSlhhRzkzYVVKQmVrWXdTV0pTWjNsR1VGWkNWR3BrU0VaaVhHNUZTWFZ3ZG1aTFUzRlJVamhCY2pKME5XWnBXbmhrZVcxUWVFUnJkbnBZWWpoNFlYSnNlbEpRUWs5UWNtdEtUemhXY2tsSVRUbHdSR3BzTDFkRVFVa3JYRzR3YzFkalFsbDFSbG81SzBOeWJFWlZWSEF4TWpKeU4wWnFjSEJyYjFGb1VHWnBjemN6ZUhWNWFGazVUMjkzZEhjMVdHdFlkMDV5Y0U1T1IxQlZXVk5QWEc1dU9HSkxSV0ZsTjNKU1EyNVpXVk5SVWpGT1kzTlZhakZ4U2s0clZVZ3ZaWFJQUlZGUVJVWndaMjlXVEhoRGJFMDBkVkpEUVVwSE5IVlhjSFpYUlZSVFhHNU5UMU42TnpaUWJpOWphVGxqYkd4U1dIaE9abGQyTUROYVUyWlBaMUkzYkdweE0yRktkMGxFUVZGQlFtOHlSWGRZZWtGUFFtZE9Wa2hST0VKQlpqaEZYRzVDUVUxRFFYRlJkMGhSV1VSV1VqQnNRa0paZDBaQldVbExkMWxDUWxGVlNFRjNSVWREUTNOSFFWRlZSa0ozVFVOTlFUaEhRVEZWWkVWM1JVSXZkMUZHWEc1TlFVMUNRV1k0ZDBoUldVUldVakJQUWtKWlJVWlBVVlZLUVhkUVVrTnRiVTVhZWpWV1RGWlhjSHBpYVRWT1dVSk5RVEJIUTFOeFIxTkpZak5FVVVWQ1hHNURkMVZCUVRSSlFrRlJRbkpMV0ZSeWRWbDViMEZQVWxkV2VXaHNaV0ZKYm5oV2VVVm9hSGh4T1dGNGQxVXdRVWtyWVVKclFVOXJOVXNyVjNnNWJrZzJYRzVNVVRSak5GZDZlSFZQZEUxclpsSmFjRWd4V0RrclQyZENTalpyTjI5eFYwc3pTSFZVVFZoU1YxazJhbGcwYVdwNGQzcHNaRkJ6VEc1V1NDOUliVWd2WEc1dmVYSkRZek5XV0ROTFRuZGljVzlUUjJOVFNIVm5TM1JYY25wclpqRndXazVCYkhKM2EycENXVkpaU2t4VE0wMUZOa1pTSzJSM1MwWkxkRTlDTUZsclhHNXdWekJTWjNWVE9VNVpWRGhCZVRoTmNHWXhjMlppY2xneVIyNTRVSFUwZG5SVlduZ3ZXVXRGV1daalJXdGpRWGxWWjBoemJXODBSSFV4WldRMU15dDVYRzVIYVc1b1VHOTRUMmgxVlRCWGExZGtUR2hrU0VGMGRIZHRVWFJrYldad1FrMU1XV05RYVdSbVFrTk5WMVV3WjFocWFVbGliMHhaWVRSbGRXRnRZMGxCWEc1YVF6ZE9Wa3hwU1ZkT0wxVmhlbk0xYUVWU05EQlpRMFU0V1ZsUGFuQlNiVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlhCQlNVSkJRVXREUVZGRlFYRkZXVlZtSzFwbk1HdHZhekJOTWpaa2QwUnRUMUJqY1RKcUsydGxLM2x1SzFKVGJGUmpaakIzYmpaRVEyeGFTbHh1VVVsS2MzSjVSMFprWXpkblkyZHZVa0kyT1Vwa1RrODFSVEJ0YlZWWVdHUlRiVXRGYkN0eVYyaHZkMmxDUVhwR01FbGlVbWQ1UmxCV1FsUnFaRWhHWWx4dVJVbDFjSFptUzFOeFVWSTRRWEl5ZERWbWFWcDRaSGx0VUhoRWEzWjZXR0k0ZUdGeWJIcFNVRUpQVUhKclNrODRWbkpKU0UwNWNFUnFiQzlYUkVGSksxeHVNSE5YWTBKWmRVWmFPU3REY214R1ZWUndNVEl5Y2pkR2FuQndhMjlSYUZCbWFYTTNNM2gxZVdoWk9VOXZkM1IzTlZocldIZE9jbkJPVGtkUVZWbFRUMXh1YmpoaVMwVmhaVGR5VWtOdVdWbFRVVkl4VG1OelZXb3hjVXBPSzFWSUwyVjBUMFZSVUVWR2NHZHZWa3g0UTJ4Tk5IVlNRMEZLUnpSMVYzQjJWMFZVVTF4dVRVOVRlamMyVUc0dlkyazVZMnhzVWxoNFRtWlhkakF6V2xObVQyZFNOMnhxY1ROaFNuZEpSRUZSUVVKQmIwbENRVU50UVhZeVYyTlRTakJXVGtka1lseHViRzVZY21aMGVtd3JWMlpET0hGeGRDOHJMM0pMTm04elpYbE1UbGRVZVdaak5HMDFiMVo2UVdjNE5DdHlRbFF3WW5GaVlXdE9LMFJ4VFRSa1EwTjRibHh1VTJGRmFrVXhhakI2ZEhnMGFUVnpPRWQ2TkVoUmJqRTFTbUoxZWs5NlduQkVka1JTZDFwbVlqQkdhRzVvY2paWFZXVkhObTk0UzNWRVZVeFpkemxLTVZ4dVZXbzFkV2hRZGxOS2RuTndlVGwyYnpGRVlqbDVaRVE0VFVaV1dUTXhTbTlxVGpKYVZVRjVkSEJ3VEZsS2FWUm5SRTVsYWpkSlZVOXdiR3hLWXpoYU5WeHVRa3RNVVdabWJsVlROamhSVDI0d1dVOVBlWFpUUVUxTlVHTllkVTQxV2twWVNEUmpWM1ZGWVRscGRuQnNlSFZpY1dGQlpVOTBSbXh4Wnk4eVpFMWpVbHh1UXpBM2RGVldXbVJpVmtZeWEzcHljSEJxVm5BeWExaHRlVU5OWWxKNVpXbE1ZMlUwU0hoR1RrWkNPRkUzTDFkc2F6WndjbWx3UnpnNWFubFpUbTFCTVZ4dWFUUnNiMHhyUlVObldVVkJNbEJoYUVneE9DdDZaa0ZVV1hCWVdGaHZhWGd5ZGpsc1MxQnpTekpFWldSMmRFVnFNM2t3S3pJMlRXbzBTMWxWYzBrdksxeHVWbUpWU2xvek5rdGlPVVZ0VUNzeVRWYzFkVkpEU2xkUFFVVXdSekV6VFd0RlZVSXJkM05yT0dkdVRqUm5SVFYzTmsxVlluaE5TREJOZGprMksybHNWMXh1V0dacFpFOTFaekJMVkVwUlRXWlRVMWhOUWpJNU0wMU9URXRYUzBSblJ6SnhjMFU0VWtGV1JIa3ZSWGhYTm1jNU9DdFdWalV2YTBObldVVkJlRzk2VFZ4dVNXcFNiRVUwZUVwNGJrdEZOMU5TZVhGSFNrZDJkVUUxUTFWa1NHTnlRakZPV1dWRWFFb3ZSbm9yZEZSemFFdEJXREZqVkhOVWVHRXJhbGhPY2pONFNGeHVLMmxNVEdkRldWbDFkRXRyZFVacFExQm9hVUk0WjJnMUwyVjBjbTlFYlZkcWIzZzVaelo1TDJ0T05GUnlkMWd2TVUxUmFuSjBiMFJCUWtweVpUVXpNVnh1V21WT2FGSnZSbGRsVFV4SmNtSkNTRkl3V1dOMGNXRkJLMWxaWWtKTGVEUnVRV055YlhnNFEyZFpSVUYwVjI5eWRWZzJOMnhvYTNKTVIwUmpZamhvWlZ4dU5YZzFjMkZOVEZwQk5HZHNiRFYwY1c5cU9VUTRkMVpNYURWc00ySldaRXAwUlV0dVRsZHRhWFZtUzNCVFFWVkxUM05OZFd3ek0zUXJZVkoxYkhoS1NWeHVNREJCV21acFoydE9NMUF3UXpFd1RHNXBZa3R1UmtGT1RDdE9aRFJtVmxWeFZXbHlkRGhxV0dKTFkwMVdWMnRMVWxKSlRuQTRWVVV2UWsxRVFqaHJOVnh1UVhwcFIyVjBNMjlJV1hnd01rRTBjV3d4YUc4MU5HdERaMWxDZGtkRk1FbFFiMVJ1TkZSR1QyaHliREUzTVZSM1puSjZWRUpMWTJ4V0szSlZZelJRUWx4dWVHVmxSRUk1YzNCTllWZE9SaXRyV1dJMlMyNUpkbmhOTUVadlkyWk5MMUpYUkV4Q2RsaGpUVFJrZDJ4QlprVjFVMWwzT0VoNE5GUlJLM3BsY0VKd2JseHVMMHBuYlZkNmVEbEdTMWQ1Tkhkd05IaEtObkZ6V0ZoSlZHOVplR3AyY2tkWVpXOUxRakJwV2toWVVXOUxNa0pYYzNoYVVqVlBlRFZ6WkROblUxcHFZVnh1ZUZCQ1ZGSlJTMEpuVVVOMFYzVkxkamwyYmxwMldFRkNTbmhIV1U1U1VHWldlRXcyUjFwUVp6bHBTRXRLY0RoM01XeFpiakpxTW5wRVNqQlBXa3g2Ymx4dVVDOVZjMnhpVXl0aFZWRlRPV2xaTTFKeFEzcHhiRXNyTVVwU05VaHpLMmRRVGtsTGRFUnZTRTFhUWs5aWNIUm1lRVptWVhOUU56RkNNakJzTW5kcFpWeHViWEI2T1RCVVIwSnFUbU5CUXpSSFF6bDZjbmxJWmpsMlNrcExZbEowVDI1Sk1HOXRkWHBJY1U5ckt6WnBWV2RVUm5aVVJHTkJQVDFjYmkwdExTMHRSVTVFSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNGlmUT09In0seyJpZCI6IjlkODJkZmJlYWVkZCIsImZ1bmN0aW9uIjoiZ2VuU2lnbmVkQ2VydCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjc0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyI2YmE4NGU3NTlhZGYiLCJiOGUwMTQwZDJmNTEiLCI5Yjg1ZWY0ZjVhYjkiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzEiLCJiNjhiZDQ5NGZhMzgxIl0sImFyZ3MiOiI0MzkwMmYzZGY2YTgzZjdiZmM4MzAxM2ZjNTIxZDMyMzdkNzgxZjBhODNmODY5ODU0YzgwYjI2MDgxNzY5MjczIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVQwUkRRMEZwUTJkQmQwbENRV2RKVVdVeFNHRktSekphYmpkRVluUTBhbmh0THpSVmJucEJUa0puYTNGb2EybEhPWGN3UWtGUmMwWkJSRUZWWEc1TlVrbDNSVUZaUkZaUlVVUkZkMnh6V2xkU2JscFlTWFJaTWtWM1NHaGpUazFxWTNkTlZFRjVUVVJGZWsxcVRUUlhhR05PVFhwWmVFMXFUWGROUkVWNlhHNU5hazAwVjJwQlkwMVNiM2RIUVZsRVZsRlJSRVY0Um1saU1qbHlZM2sxYkdWSFJuUmpSM2hzVEcwNWVWcDZRME5CVTBsM1JGRlpTa3R2V2tsb2RtTk9YRzVCVVVWQ1FsRkJSR2RuUlZCQlJFTkRRVkZ2UTJkblJVSkJUVFpqV2tOQlZrSlFTVWhOTlZwNU5qaFJLMncwTUhWTlZuQXJaMDVwYVNzelZVOURSaTg1WEc0dlpGcHFjVWQzYVUxYWN6VXZabEpvYVZoRmRETmhieTlDYTJRMFRESXljWGw0ZW1Kb2FYQm5UR2xFZFVOTE5IRjFaMGxQV0ZaWU5qaEJRbGx2ZUhGcFhHNDJNVXRtV1dRcmMybGpTV3MwT0VOTVFrUlJkRTVVWnpkTlJpc3hOemR0U2xaUVpqWjFPVEV4TVdveFRVNDNXakZOTVZVeGNWRTFUbXN2Y1hSNlpsVkZYRzVLY0RWeVdERkhRaTl1VlRBMlEzVXpVa1kwYURkMVNtTmxRMkY2TWtSak1rSmtMekZNYW5KNGQwNUdSbmxyVmxkaE4yNUhNMkpuVkc1SWIyZExZVkJpWEc1WE1ucFJLemRGTldKVGNXVkhSbk5hUlhOM2F6RmFhbGR4YjBjck0zVjRVbk5HVm5wNFVrMXVSblpVY1ZjMVEwb3pOR0Z2T0haU2R6TXhlbG95U0VabVhHNXJNM1ZIT1ZVMU5rdFBXWEZwWlhCV1FXNVlRWGczWW5VdlluQlZPRVp5ZEhBd1FqWXZRbVZwV2pCYU5qTkpjME5CZDBWQlFXRk9LMDFJZDNkRVoxbEVYRzVXVWpCUVFWRklMMEpCVVVSQloxZG5UVUl3UjBFeFZXUktVVkZYVFVKUlIwTkRjMGRCVVZWR1FuZE5Ra0puWjNKQ1owVkdRbEZqUkVGcVFVMUNaMDVXWEc1SVVrMUNRV1k0UlVGcVFVRk5RamhIUVRGVlpFbDNVVmxOUW1GQlJrOVJWVXBCZDFCU1EyMXRUbHA2TlZaTVZsZHdlbUpwTlU1WlFrMUNkMGRCTVZWa1hHNUZVVkZXVFVKUFEwVlhTblppTW5SNlRHMVdORmxYTVhkaVIxVjFZak5LYmsxQk1FZERVM0ZIVTBsaU0wUlJSVUpEZDFWQlFUUkpRa0ZSUWpoc1VucHBYRzUzWlZGWGNsRkdhM2x0SzFReVdHVXlValpDYkVoUVJHdDNPVGR2Y2t4ck1HRkhiMFJYZFZsTGNqRm9XRlJXZUVWdmRWZEJLMWMyYTJKTVkyeEtPREV3WEc1NFVYTk5TWFZhVWpobFpGVldVSFlyVDJGbmFHcG9WRlF2YmxSVVV6RlFabGgxV0N0ME9IaG9RMGRpT0V3NWJHSXpVbkExVmxOWWNFVmxlVlpVZEdoblhHNUhRaXRKWXl0Qk5sVlVRMnRyT1ZJdlZDdHhSV3BwYVU5M2IwaEpUME1yYkV3MGRHNUpTbFJFVkcxUkwwOW9iaTlEZVc1YVdpOVRNM2x1Y1ZGeE5WUnpYRzVzUkZWM1RqUTVTVmRuWkhaTlNrbHJaRWxGWjFGUlNVOTRWV2t4VTBZeVR6RjBTbGcwZVVKWVJtUTBiakl5ZURWalYzcE1TMjVPWldSc1oxbzJWV3hLWEc1TGJXWndlSGszTVU5QlQycGhjMHg2ZFdobGNEQlVRMU0wUVVFMVlUbFVSVWN5YzNJNU1qSkpiVmhZZG1kWFJrRnRaMHRzYUhGdlEwOHdlWEZZZVU4M1hHNVJMMHR3WTBFeFdGQnBjMmhsSzFWaVhHNHRMUzB0TFVWT1JDQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNGlMQ0pMWlhraU9pSXRMUzB0TFVKRlIwbE9JRkpUUVNCUVVrbFdRVlJGSUV0RldTMHRMUzB0WEc1TlNVbEZjRUZKUWtGQlMwTkJVVVZCZW5CNGEwbENWVVU0WjJONmJHNU1jbmhFTmxocVV6UjRWMjQyUVRKTFREZGtVVFJKV0M4ek9URnRUMjlpUTBsNFhHNXRlbTQ1T1VkSFNtTlRNMlJ4YWpoSFVqTm5kbUpoY2t4SVRuVkhTMjFCZFVsUE5FbHlhWEUyUVdjMVpGWm1jbmRCUm1scVIzRk1jbFZ3T1dnek5ubEtYRzUzYVZScWQwbHpSVTVETURGUFJITjNXRGRZZG5WWmJGVTVMM0UzTTFoWVYxQlZkek4wYmxWNlZsUlhjRVJyTWxRcmNUTk9PVkZSYlc1dGRHWlZXVWdyWEc1a1ZGUnZTemRrUlZocFNIVTBiSGcwU25KUVdVNTZXVVl6TDFWMVQzWklRVEJWV0V0U1ZscHlkV05pWkhWQ1QyTmxhVUZ3YnpsMFltSk9SRGR6Vkd4MFhHNUxjRFJaVjNoclUzcERWRlp0VG1GeFoySTNaVGRHUjNkV1dGQkdSWGxqVnpsUGNHSnJTVzVtYUhGcWVUbElSR1pZVG01WlkxWXJWR1UwWWpGVWJtOXZYRzQxYVhGS05teFZRMlJqUkVoMGRUYzVkV3hVZDFkMU1tNVJTSEk0UmpaS2JsSnVjbU5wZDBsRVFWRkJRa0Z2U1VKQlFXMWtPRkJGYmxkV1FWVnpjblZHWEc1b1QwUm9SWFptVVRGNE5VSjBhV2xtVTFodlZUSmhTSGxPYURoR1F6UkdhRUpDVFZsSE0wTkdSemR6Ym1GbFNucFNXVEJPUmtwUlZIUTFiVlI0UlZwNlhHNXlTMGdyZDIxMWN6bElVMFpETmxsc1drbGtNMjFNZGpCTGJWUjRiekJKWjJreFlqaHNXbVJSVVZSV1YyZ3hkMnBOVTJrM1ZreHROMjlVWkdKMFpWQnJYRzVwVFVSWmNUa3dlbnBzZUdkbU5IQTFXbEJLZEhCaFJVdG1UM1Y0ZFZab1pHUjNTeTlrZUd0SlNXOXFkRzAzZERVd1VtVTVVbWt5UkhwMVNYRlBSVUZvWEc1M00yZDRhSEYzUWswMU0wVnhlV2d3V1U1T1NWQTRlbEJRZHpsalRHbDRWMk0zVTNRdlZHbFRhWHBvVDNSU1RHTkVSalExWVZGdFpFMW5ZMmg2V25KaVhHNWthM05uVjB4ek5YUjNLMlZPZW1SSlYxWnJNVTFEZVU5cmRuUkZhVkE0U1doM2IxTlZhMk5TZVZOeWNYSjFhVFJpTWpOeUszZHNaM0J1ZW5ZeWEyTjRYRzQ0TmxST1IwNVZRMmRaUlVFME9HaHFhRzF6WVdoQmFEWm1SVm93YzB4S1dXYzVlRmQxWW1WdGRuZDBla3g2UzBoc05FSk5hMXBOVUhaQ1dFeFFZVTFhWEc1MFJWSmtWRlpsT0RCdVJIUXZhR280ZUU1bVFrbG9jbTlUVDJzM0sxaHdTRTlyVFdoUksyNTRSVEU0TlRZd1FUZHBka0l2VFZseFRIRllVR2xhZUVzMlhHNXlVamxVVTJWVldVUndkWFV4YW5OcWNqSmpTM0YxYkhwUldVOVVRVzlJTmpWcGFFNVdTVTlzY2t0bE5DODVTWGRRTW5oaldqZ3dRMmRaUlVFMlJGTldYRzUxZDJoRFVrUlVRak00ZERJcldXbE5UVnBpSzJ4MVdubHNXbVZJTkV4VkwyaFhkeTlvUXpSNVJYTjFZMnBMVkdFMmNtSlVURkoxYlhSU1RraDRjM0l2WEc1dFowVlJObk53V0M5NmNqbHFiV00xYzJOUFJubHpTVlJIWW14M2FrSnRWRmxEYkV0UVRIUlBORWg2S3psSU1ISldjV2MyVTBkc2FuUndSMWRQVEZWcFhHNW9XV1p1TmtvNFlqVkJla0ZxSzNwbk9HaElhamhwY0U5RmR6Rm5MM280V0UxMk5FVlVZbU5EWjFsQ2VYbEhjMjEwUm1kVVUzSmFNbGswWVhZNU9UbFZYRzQyZW1GcmRHRkJTVk16ZGt0Mk9YSkhRa2huVWt3MWRGSlBNbHBGWkVOcmFYaDNVMEpWWjBseWVGazJXV0ZtTUU5TlJ6YzFaMkpsYkRkcGIzcDVSMDlYWEc1UU0yWkhOR3dyUTFaSk1EWlBRVGhLVERkSVdYaERhMjE0WldaRU5uaE5ORFZFTUhwVmIyVjROMDB2U1RCMGNHcHlSR2RoT0dwTlRGRTBUbFZWZVRKalhHNTROV2haVXpGTE1GVXplVTVLVm5vNGVVNHdlbnBSUzBKblVVUlZVSHA1WkhWUE4xcGhWaTlPVFVNeVVEWlZRVGhGT0dscFNtZExWM1ZsZERWbGFrdFdYRzUzYkhoTlpHVXhVRkZOTTFoM1RtaGFjM05PVldRdlNIQnJZbGxLTHpSUGFsRldXVEZTY2podmFrMU5NMXA1VGxaWFYweDRPRzVQUkVRdk0xRkZXa05yWEc1V1VtMUhZV0VyZG1kd1IwazJUME13VmxKRWVFZ3lVVVptVVROVGVEYzNSMVF6VDNKTVkxSlJjakZrVlU1NlJtMUZkbEpKV20xTU0wSXdUMmxFUVd0dlhHNXJkMlJqUVZGTFFtZFJSRlZhTm1oMldrZ3JWRGhpVmxjeVVsRkxOekZXUld4SlYyVjJVbUY0U1d4WE0xZEVNVWRGVWs1cFIxVjVkV3Q0TTFGS05FcGlYRzVJVnpnNWIzZzNOSHBDYTAxUWVHWndkMjQwWW5aSVZHWTFSR2xHTHpKM1UwdG5Nak5QU0Zkbk9WUllVMElyTDFWeGJrMXpUVVpIVlU1R1RIRllhM2hLWEc1M1VXY3pVemh3UTBNd1Qwb3dORW8xTTB3NGFtMXFSbHBUVVVab2JFbzJaakJyV1cwMFQxbFJXWE5XS3k5NldqbG9RbkExYlVFOVBWeHVMUzB0TFMxRlRrUWdVbE5CSUZCU1NWWkJWRVVnUzBWWkxTMHRMUzFjYmlKOSJ9XX0=
  .random.feeds-tls_tls.key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoidGxzLmtleSIsInJlc3VsdHMiOlt7ImlkIjoiOGNiYWExMzViNzg2IiwiZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjNmM0ZTUwMjQyYTkiLCI1ZWNjMTdjMTU5YzYiLCI3MzJjMDkxOTdlNTEiXSwicmV2aXNpb25zIjpbIjJiNTk0NmU1ZjRhYzAiLCJiNjhiZDQ5NGZhMzgwIl0sImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJrUkRRMEZtZVdkQmQwbENRV2RKVWtGTFJWVkhaakJNVXpGM1VubEZRbEF4WWpSdk1qRXdkMFJSV1VwTGIxcEphSFpqVGtGUlJVeENVVUYzWEc1R1JFVlRUVUpCUjBFeFZVVkJlRTFLWWtkV2Exb3lWbmxNVjA1b1RVSTBXRVJVU1ROTlJFVjNUV3BCZUUxNlNYcE5WbTlZUkZSTk1rMVVTWHBOUkVGNFhHNU5la2w2VFZadmQwWkVSVk5OUWtGSFFURlZSVUY0VFVwaVIxWnJXakpXZVV4WFRtaE5TVWxDU1dwQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSUlVaQlFVOURYRzVCVVRoQlRVbEpRa05uUzBOQlVVVkJjVVZaVldZcldtY3dhMjlyTUUweU5tUjNSRzFQVUdOeE1tb3JhMlVyZVc0clVsTnNWR05tTUhkdU5rUkRiRnBLWEc1UlNVcHpjbmxIUm1Sak4yZGpaMjlTUWpZNVNtUk9UelZGTUcxdFZWaFlaRk50UzBWc0szSlhhRzkzYVVKQmVrWXdTV0pTWjNsR1VGWkNWR3BrU0VaaVhHNUZTWFZ3ZG1aTFUzRlJVamhCY2pKME5XWnBXbmhrZVcxUWVFUnJkbnBZWWpoNFlYSnNlbEpRUWs5UWNtdEtUemhXY2tsSVRUbHdSR3BzTDFkRVFVa3JYRzR3YzFkalFsbDFSbG81SzBOeWJFWlZWSEF4TWpKeU4wWnFjSEJyYjFGb1VHWnBjemN6ZUhWNWFGazVUMjkzZEhjMVdHdFlkMDV5Y0U1T1IxQlZXVk5QWEc1dU9HSkxSV0ZsTjNKU1EyNVpXVk5SVWpGT1kzTlZhakZ4U2s0clZVZ3ZaWFJQUlZGUVJVWndaMjlXVEhoRGJFMDBkVkpEUVVwSE5IVlhjSFpYUlZSVFhHNU5UMU42TnpaUWJpOWphVGxqYkd4U1dIaE9abGQyTUROYVUyWlBaMUkzYkdweE0yRktkMGxFUVZGQlFtOHlSWGRZZWtGUFFtZE9Wa2hST0VKQlpqaEZYRzVDUVUxRFFYRlJkMGhSV1VSV1VqQnNRa0paZDBaQldVbExkMWxDUWxGVlNFRjNSVWREUTNOSFFWRlZSa0ozVFVOTlFUaEhRVEZWWkVWM1JVSXZkMUZHWEc1TlFVMUNRV1k0ZDBoUldVUldVakJQUWtKWlJVWlBVVlZLUVhkUVVrTnRiVTVhZWpWV1RGWlhjSHBpYVRWT1dVSk5RVEJIUTFOeFIxTkpZak5FVVVWQ1hHNURkMVZCUVRSSlFrRlJRbkpMV0ZSeWRWbDViMEZQVWxkV2VXaHNaV0ZKYm5oV2VVVm9hSGh4T1dGNGQxVXdRVWtyWVVKclFVOXJOVXNyVjNnNWJrZzJYRzVNVVRSak5GZDZlSFZQZEUxclpsSmFjRWd4V0RrclQyZENTalpyTjI5eFYwc3pTSFZVVFZoU1YxazJhbGcwYVdwNGQzcHNaRkJ6VEc1V1NDOUliVWd2WEc1dmVYSkRZek5XV0ROTFRuZGljVzlUUjJOVFNIVm5TM1JYY25wclpqRndXazVCYkhKM2EycENXVkpaU2t4VE0wMUZOa1pTSzJSM1MwWkxkRTlDTUZsclhHNXdWekJTWjNWVE9VNVpWRGhCZVRoTmNHWXhjMlppY2xneVIyNTRVSFUwZG5SVlduZ3ZXVXRGV1daalJXdGpRWGxWWjBoemJXODBSSFV4WldRMU15dDVYRzVIYVc1b1VHOTRUMmgxVlRCWGExZGtUR2hrU0VGMGRIZHRVWFJrYldad1FrMU1XV05RYVdSbVFrTk5WMVV3WjFocWFVbGliMHhaWVRSbGRXRnRZMGxCWEc1YVF6ZE9Wa3hwU1ZkT0wxVmhlbk0xYUVWU05EQlpRMFU0V1ZsUGFuQlNiVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlhCQlNVSkJRVXREUVZGRlFYRkZXVlZtSzFwbk1HdHZhekJOTWpaa2QwUnRUMUJqY1RKcUsydGxLM2x1SzFKVGJGUmpaakIzYmpaRVEyeGFTbHh1VVVsS2MzSjVSMFprWXpkblkyZHZVa0kyT1Vwa1RrODFSVEJ0YlZWWVdHUlRiVXRGYkN0eVYyaHZkMmxDUVhwR01FbGlVbWQ1UmxCV1FsUnFaRWhHWWx4dVJVbDFjSFptUzFOeFVWSTRRWEl5ZERWbWFWcDRaSGx0VUhoRWEzWjZXR0k0ZUdGeWJIcFNVRUpQVUhKclNrODRWbkpKU0UwNWNFUnFiQzlYUkVGSksxeHVNSE5YWTBKWmRVWmFPU3REY214R1ZWUndNVEl5Y2pkR2FuQndhMjlSYUZCbWFYTTNNM2gxZVdoWk9VOXZkM1IzTlZocldIZE9jbkJPVGtkUVZWbFRUMXh1YmpoaVMwVmhaVGR5VWtOdVdWbFRVVkl4VG1OelZXb3hjVXBPSzFWSUwyVjBUMFZSVUVWR2NHZHZWa3g0UTJ4Tk5IVlNRMEZLUnpSMVYzQjJWMFZVVTF4dVRVOVRlamMyVUc0dlkyazVZMnhzVWxoNFRtWlhkakF6V2xObVQyZFNOMnhxY1ROaFNuZEpSRUZSUVVKQmIwbENRVU50UVhZeVYyTlRTakJXVGtka1lseHViRzVZY21aMGVtd3JWMlpET0hGeGRDOHJMM0pMTm04elpYbE1UbGRVZVdaak5HMDFiMVo2UVdjNE5DdHlRbFF3WW5GaVlXdE9LMFJ4VFRSa1EwTjRibHh1VTJGRmFrVXhhakI2ZEhnMGFUVnpPRWQ2TkVoUmJqRTFTbUoxZWs5NlduQkVka1JTZDFwbVlqQkdhRzVvY2paWFZXVkhObTk0UzNWRVZVeFpkemxLTVZ4dVZXbzFkV2hRZGxOS2RuTndlVGwyYnpGRVlqbDVaRVE0VFVaV1dUTXhTbTlxVGpKYVZVRjVkSEJ3VEZsS2FWUm5SRTVsYWpkSlZVOXdiR3hLWXpoYU5WeHVRa3RNVVdabWJsVlROamhSVDI0d1dVOVBlWFpUUVUxTlVHTllkVTQxV2twWVNEUmpWM1ZGWVRscGRuQnNlSFZpY1dGQlpVOTBSbXh4Wnk4eVpFMWpVbHh1UXpBM2RGVldXbVJpVmtZeWEzcHljSEJxVm5BeWExaHRlVU5OWWxKNVpXbE1ZMlUwU0hoR1RrWkNPRkUzTDFkc2F6WndjbWx3UnpnNWFubFpUbTFCTVZ4dWFUUnNiMHhyUlVObldVVkJNbEJoYUVneE9DdDZaa0ZVV1hCWVdGaHZhWGd5ZGpsc1MxQnpTekpFWldSMmRFVnFNM2t3S3pJMlRXbzBTMWxWYzBrdksxeHVWbUpWU2xvek5rdGlPVVZ0VUNzeVRWYzFkVkpEU2xkUFFVVXdSekV6VFd0RlZVSXJkM05yT0dkdVRqUm5SVFYzTmsxVlluaE5TREJOZGprMksybHNWMXh1V0dacFpFOTFaekJMVkVwUlRXWlRVMWhOUWpJNU0wMU9URXRYUzBSblJ6SnhjMFU0VWtGV1JIa3ZSWGhYTm1jNU9DdFdWalV2YTBObldVVkJlRzk2VFZ4dVNXcFNiRVUwZUVwNGJrdEZOMU5TZVhGSFNrZDJkVUUxUTFWa1NHTnlRakZPV1dWRWFFb3ZSbm9yZEZSemFFdEJXREZqVkhOVWVHRXJhbGhPY2pONFNGeHVLMmxNVEdkRldWbDFkRXRyZFVacFExQm9hVUk0WjJnMUwyVjBjbTlFYlZkcWIzZzVaelo1TDJ0T05GUnlkMWd2TVUxUmFuSjBiMFJCUWtweVpUVXpNVnh1V21WT2FGSnZSbGRsVFV4SmNtSkNTRkl3V1dOMGNXRkJLMWxaWWtKTGVEUnVRV055YlhnNFEyZFpSVUYwVjI5eWRWZzJOMnhvYTNKTVIwUmpZamhvWlZ4dU5YZzFjMkZOVEZwQk5HZHNiRFYwY1c5cU9VUTRkMVpNYURWc00ySldaRXAwUlV0dVRsZHRhWFZtUzNCVFFWVkxUM05OZFd3ek0zUXJZVkoxYkhoS1NWeHVNREJCV21acFoydE9NMUF3UXpFd1RHNXBZa3R1UmtGT1RDdE9aRFJtVmxWeFZXbHlkRGhxV0dKTFkwMVdWMnRMVWxKSlRuQTRWVVV2UWsxRVFqaHJOVnh1UVhwcFIyVjBNMjlJV1hnd01rRTBjV3d4YUc4MU5HdERaMWxDZGtkRk1FbFFiMVJ1TkZSR1QyaHliREUzTVZSM1puSjZWRUpMWTJ4V0szSlZZelJRUWx4dWVHVmxSRUk1YzNCTllWZE9SaXRyV1dJMlMyNUpkbmhOTUVadlkyWk5MMUpYUkV4Q2RsaGpUVFJrZDJ4QlprVjFVMWwzT0VoNE5GUlJLM3BsY0VKd2JseHVMMHBuYlZkNmVEbEdTMWQ1Tkhkd05IaEtObkZ6V0ZoSlZHOVplR3AyY2tkWVpXOUxRakJwV2toWVVXOUxNa0pYYzNoYVVqVlBlRFZ6WkROblUxcHFZVnh1ZUZCQ1ZGSlJTMEpuVVVOMFYzVkxkamwyYmxwMldFRkNTbmhIV1U1U1VHWldlRXcyUjFwUVp6bHBTRXRLY0RoM01XeFpiakpxTW5wRVNqQlBXa3g2Ymx4dVVDOVZjMnhpVXl0aFZWRlRPV2xaTTFKeFEzcHhiRXNyTVVwU05VaHpLMmRRVGtsTGRFUnZTRTFhUWs5aWNIUm1lRVptWVhOUU56RkNNakJzTW5kcFpWeHViWEI2T1RCVVIwSnFUbU5CUXpSSFF6bDZjbmxJWmpsMlNrcExZbEowVDI1Sk1HOXRkWHBJY1U5ckt6WnBWV2RVUm5aVVJHTkJQVDFjYmkwdExTMHRSVTVFSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNGlmUT09Iiwib3V0cHV0IjoiTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRcE5TVWxGY0VGSlFrRkJTME5CVVVWQmVuQjRhMGxDVlVVNFoyTjZiRzVNY25oRU5saHFVelI0VjI0MlFUSkxURGRrVVRSSldDOHpPVEZ0VDI5aVEwbDRDbTE2YmprNVIwZEtZMU16WkhGcU9FZFNNMmQyWW1GeVRFaE9kVWRMYlVGMVNVODBTWEpwY1RaQlp6VmtWbVp5ZDBGR2FXcEhjVXh5VlhBNWFETTJlVW9LZDJsVWFuZEpjMFZPUXpBeFQwUnpkMWczV0haMVdXeFZPUzl4TnpOWVdGZFFWWGN6ZEc1VmVsWlVWM0JFYXpKVUszRXpUamxSVVcxdWJYUm1WVmxJS3dwa1ZGUnZTemRrUlZocFNIVTBiSGcwU25KUVdVNTZXVVl6TDFWMVQzWklRVEJWV0V0U1ZscHlkV05pWkhWQ1QyTmxhVUZ3YnpsMFltSk9SRGR6Vkd4MENrdHdORmxYZUd0VGVrTlVWbTFPWVhGbllqZGxOMFpIZDFaWVVFWkZlV05YT1U5d1ltdEpibVpvY1dwNU9VaEVabGhPYmxsalZpdFVaVFJpTVZSdWIyOEtOV2x4U2pac1ZVTmtZMFJJZEhVM09YVnNWSGRYZFRKdVVVaHlPRVkyU201U2JuSmphWGRKUkVGUlFVSkJiMGxDUVVGdFpEaFFSVzVYVmtGVmMzSjFSZ3BvVDBSb1JYWm1VVEY0TlVKMGFXbG1VMWh2VlRKaFNIbE9hRGhHUXpSR2FFSkNUVmxITTBOR1J6ZHpibUZsU25wU1dUQk9Sa3BSVkhRMWJWUjRSVnA2Q25KTFNDdDNiWFZ6T1VoVFJrTTJXV3hhU1dRemJVeDJNRXR0Vkhodk1FbG5hVEZpT0d4YVpGRlJWRlpYYURGM2FrMVRhVGRXVEcwM2IxUmtZblJsVUdzS2FVMUVXWEU1TUhwNmJIaG5aalJ3TlZwUVNuUndZVVZMWms5MWVIVldhR1JrZDBzdlpIaHJTVWx2YW5SdE4zUTFNRkpsT1ZKcE1rUjZkVWx4VDBWQmFBcDNNMmQ0YUhGM1FrMDFNMFZ4ZVdnd1dVNU9TVkE0ZWxCUWR6bGpUR2w0VjJNM1UzUXZWR2xUYVhwb1QzUlNUR05FUmpRMVlWRnRaRTFuWTJoNlduSmlDbVJyYzJkWFRITTFkSGNyWlU1NlpFbFhWbXN4VFVONVQydDJkRVZwVURoSmFIZHZVMVZyWTFKNVUzSnhjblZwTkdJeU0zSXJkMnhuY0c1NmRqSnJZM2dLT0RaVVRrZE9WVU5uV1VWQk5EaG9hbWh0YzJGb1FXZzJaa1ZhTUhOTVNsbG5PWGhYZFdKbGJYWjNkSHBNZWt0SWJEUkNUV3RhVFZCMlFsaE1VR0ZOV2dwMFJWSmtWRlpsT0RCdVJIUXZhR280ZUU1bVFrbG9jbTlUVDJzM0sxaHdTRTlyVFdoUksyNTRSVEU0TlRZd1FUZHBka0l2VFZseFRIRllVR2xhZUVzMkNuSlNPVlJUWlZWWlJIQjFkVEZxYzJweU1tTkxjWFZzZWxGWlQxUkJiMGcyTldsb1RsWkpUMnh5UzJVMEx6bEpkMUF5ZUdOYU9EQkRaMWxGUVRaRVUxWUtkWGRvUTFKRVZFSXpPSFF5SzFscFRVMWFZaXRzZFZwNWJGcGxTRFJNVlM5b1YzY3ZhRU0wZVVWemRXTnFTMVJoTm5KaVZFeFNkVzEwVWs1SWVITnlMd3B0WjBWUk5uTndXQzk2Y2pscWJXTTFjMk5QUm5selNWUkhZbXgzYWtKdFZGbERiRXRRVEhSUE5FaDZLemxJTUhKV2NXYzJVMGRzYW5Sd1IxZFBURlZwQ21oWlptNDJTamhpTlVGNlFXb3JlbWM0YUVocU9HbHdUMFYzTVdjdmVqaFlUWFkwUlZSaVkwTm5XVUo1ZVVkemJYUkdaMVJUY2xveVdUUmhkams1T1ZVS05ucGhhM1JoUVVsVE0zWkxkamx5UjBKSVoxSk1OWFJTVHpKYVJXUkRhMmw0ZDFOQ1ZXZEpjbmhaTmxsaFpqQlBUVWMzTldkaVpXdzNhVzk2ZVVkUFZ3cFFNMlpITkd3clExWkpNRFpQUVRoS1REZElXWGhEYTIxNFpXWkVObmhOTkRWRU1IcFZiMlY0TjAwdlNUQjBjR3B5UkdkaE9HcE5URkUwVGxWVmVUSmpDbmcxYUZsVE1Vc3dWVE41VGtwV2VqaDVUakI2ZWxGTFFtZFJSRlZRZW5sa2RVODNXbUZXTDA1TlF6SlFObFZCT0VVNGFXbEtaMHRYZFdWME5XVnFTMVlLZDJ4NFRXUmxNVkJSVFROWWQwNW9Xbk56VGxWa0wwaHdhMkpaU2k4MFQycFJWbGt4VW5JNGIycE5UVE5hZVU1V1YxZE1lRGh1VDBSRUx6TlJSVnBEYXdwV1VtMUhZV0VyZG1kd1IwazJUME13VmxKRWVFZ3lVVVptVVROVGVEYzNSMVF6VDNKTVkxSlJjakZrVlU1NlJtMUZkbEpKV20xTU0wSXdUMmxFUVd0dkNtdDNaR05CVVV0Q1oxRkVWVm8yYUhaYVNDdFVPR0pXVnpKU1VVczNNVlpGYkVsWFpYWlNZWGhKYkZjelYwUXhSMFZTVG1sSFZYbDFhM2d6VVVvMFNtSUtTRmM0T1c5NE56UjZRbXROVUhobWNIZHVOR0oyU0ZSbU5VUnBSaTh5ZDFOTFp6SXpUMGhYWnpsVVdGTkNLeTlWY1c1TmMwMUdSMVZPUmt4eFdHdDRTZ3AzVVdjelV6aHdRME13VDBvd05FbzFNMHc0YW0xcVJscFRVVVpvYkVvMlpqQnJXVzAwVDFsUldYTldLeTk2V2psb1FuQTFiVUU5UFFvdExTMHRMVVZPUkNCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRPT0ifSx7ImlkIjoiOWQ4MmRmYmVhZWRkIiwiZnVuY3Rpb24iOiJnZW5TaWduZWRDZXJ0Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6NzQiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjZiYTg0ZTc1OWFkZiIsImI4ZTAxNDBkMmY1MSIsIjliODVlZjRmNWFiOSJdLCJyZXZpc2lvbnMiOlsiMmI1OTQ2ZTVmNGFjMSIsImI2OGJkNDk0ZmEzODEiXSwiYXJncyI6IjQzOTAyZjNkZjZhODNmN2JmYzgzMDEzZmM1MjFkMzIzN2Q3ODFmMGE4M2Y4Njk4NTRjODBiMjYwODE3NjkyNzMiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFVDBSRFEwRnBRMmRCZDBsQ1FXZEpVV1V4U0dGS1J6SmFiamRFWW5RMGFuaHRMelJWYm5wQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSYzBaQlJFRlZYRzVOVWtsM1JVRlpSRlpSVVVSRmQyeHpXbGRTYmxwWVNYUlpNa1YzU0doalRrMXFZM2ROVkVGNVRVUkZlazFxVFRSWGFHTk9UWHBaZUUxcVRYZE5SRVY2WEc1TmFrMDBWMnBCWTAxU2IzZEhRVmxFVmxGUlJFVjRSbWxpTWpseVkzazFiR1ZIUm5SalIzaHNURzA1ZVZwNlEwTkJVMGwzUkZGWlNrdHZXa2xvZG1OT1hHNUJVVVZDUWxGQlJHZG5SVkJCUkVORFFWRnZRMmRuUlVKQlRUWmpXa05CVmtKUVNVaE5OVnA1TmpoUksydzBNSFZOVm5BclowNXBhU3N6VlU5RFJpODVYRzR2WkZwcWNVZDNhVTFhY3pVdlpsSm9hVmhGZEROaGJ5OUNhMlEwVERJeWNYbDRlbUpvYVhCblRHbEVkVU5MTkhGMVowbFBXRlpZTmpoQlFsbHZlSEZwWEc0Mk1VdG1XV1FyYzJsalNXczBPRU5NUWtSUmRFNVVaemROUmlzeE56ZHRTbFpRWmpaMU9URXhNV294VFU0M1dqRk5NVlV4Y1ZFMVRtc3ZjWFI2WmxWRlhHNUtjRFZ5V0RGSFFpOXVWVEEyUTNVelVrWTBhRGQxU21ObFEyRjZNa1JqTWtKa0x6Rk1hbko0ZDA1R1JubHJWbGRoTjI1SE0ySm5WRzVJYjJkTFlWQmlYRzVYTW5wUkt6ZEZOV0pUY1dWSFJuTmFSWE4zYXpGYWFsZHhiMGNyTTNWNFVuTkdWbnA0VWsxdVJuWlVjVmMxUTBvek5HRnZPSFpTZHpNeGVsb3lTRVptWEc1ck0zVkhPVlUxTmt0UFdYRnBaWEJXUVc1WVFYZzNZblV2WW5CVk9FWnlkSEF3UWpZdlFtVnBXakJhTmpOSmMwTkJkMFZCUVdGT0swMUlkM2RFWjFsRVhHNVdVakJRUVZGSUwwSkJVVVJCWjFkblRVSXdSMEV4VldSS1VWRlhUVUpSUjBORGMwZEJVVlZHUW5kTlFrSm5aM0pDWjBWR1FsRmpSRUZxUVUxQ1owNVdYRzVJVWsxQ1FXWTRSVUZxUVVGTlFqaEhRVEZWWkVsM1VWbE5RbUZCUms5UlZVcEJkMUJTUTIxdFRscDZOVlpNVmxkd2VtSnBOVTVaUWsxQ2QwZEJNVlZrWEc1RlVWRldUVUpQUTBWWFNuWmlNblI2VEcxV05GbFhNWGRpUjFWMVlqTktiazFCTUVkRFUzRkhVMGxpTTBSUlJVSkRkMVZCUVRSSlFrRlJRamhzVW5wcFhHNTNaVkZYY2xGR2EzbHRLMVF5V0dVeVVqWkNiRWhRUkd0M09UZHZja3hyTUdGSGIwUlhkVmxMY2pGb1dGUldlRVZ2ZFZkQksxYzJhMkpNWTJ4S09ERXdYRzU0VVhOTlNYVmFVamhsWkZWV1VIWXJUMkZuYUdwb1ZGUXZibFJVVXpGUVpsaDFXQ3QwT0hob1EwZGlPRXc1YkdJelVuQTFWbE5ZY0VWbGVWWlVkR2huWEc1SFFpdEpZeXRCTmxWVVEydHJPVkl2VkN0eFJXcHBhVTkzYjBoSlQwTXJiRXcwZEc1SlNsUkVWRzFSTDA5b2JpOURlVzVhV2k5VE0zbHVjVkZ4TlZSelhHNXNSRlYzVGpRNVNWZG5aSFpOU2tsclpFbEZaMUZSU1U5NFZXa3hVMFl5VHpGMFNsZzBlVUpZUm1RMGJqSXllRFZqVjNwTVMyNU9aV1JzWjFvMlZXeEtYRzVMYldad2VIazNNVTlCVDJwaGMweDZkV2hsY0RCVVExTTBRVUUxWVRsVVJVY3ljM0k1TWpKSmJWaFlkbWRYUmtGdFowdHNhSEZ2UTA4d2VYRlllVTgzWEc1UkwwdHdZMEV4V0ZCcGMyaGxLMVZpWEc0dExTMHRMVVZPUkNCRFJWSlVTVVpKUTBGVVJTMHRMUzB0WEc0aUxDSkxaWGtpT2lJdExTMHRMVUpGUjBsT0lGSlRRU0JRVWtsV1FWUkZJRXRGV1MwdExTMHRYRzVOU1VsRmNFRkpRa0ZCUzBOQlVVVkJlbkI0YTBsQ1ZVVTRaMk42Ykc1TWNuaEVObGhxVXpSNFYyNDJRVEpMVERka1VUUkpXQzh6T1RGdFQyOWlRMGw0WEc1dGVtNDVPVWRIU21OVE0yUnhhamhIVWpObmRtSmhja3hJVG5WSFMyMUJkVWxQTkVseWFYRTJRV2MxWkZabWNuZEJSbWxxUjNGTWNsVndPV2d6Tm5sS1hHNTNhVlJxZDBselJVNURNREZQUkhOM1dEZFlkblZaYkZVNUwzRTNNMWhZVjFCVmR6TjBibFY2VmxSWGNFUnJNbFFyY1ROT09WRlJiVzV0ZEdaVldVZ3JYRzVrVkZSdlN6ZGtSVmhwU0hVMGJIZzBTbkpRV1U1NldVWXpMMVYxVDNaSVFUQlZXRXRTVmxweWRXTmlaSFZDVDJObGFVRndiemwwWW1KT1JEZHpWR3gwWEc1TGNEUlpWM2hyVTNwRFZGWnRUbUZ4WjJJM1pUZEdSM2RXV0ZCR1JYbGpWemxQY0dKclNXNW1hSEZxZVRsSVJHWllUbTVaWTFZclZHVTBZakZVYm05dlhHNDFhWEZLTm14VlEyUmpSRWgwZFRjNWRXeFVkMWQxTW01UlNISTRSalpLYmxKdWNtTnBkMGxFUVZGQlFrRnZTVUpCUVcxa09GQkZibGRXUVZWemNuVkdYRzVvVDBSb1JYWm1VVEY0TlVKMGFXbG1VMWh2VlRKaFNIbE9hRGhHUXpSR2FFSkNUVmxITTBOR1J6ZHpibUZsU25wU1dUQk9Sa3BSVkhRMWJWUjRSVnA2WEc1eVMwZ3JkMjExY3psSVUwWkRObGxzV2tsa00yMU1kakJMYlZSNGJ6QkpaMmt4WWpoc1dtUlJVVlJXVjJneGQycE5VMmszVmt4dE4yOVVaR0owWlZCclhHNXBUVVJaY1Rrd2VucHNlR2RtTkhBMVdsQktkSEJoUlV0bVQzVjRkVlpvWkdSM1N5OWtlR3RKU1c5cWRHMDNkRFV3VW1VNVVta3lSSHAxU1hGUFJVRm9YRzUzTTJkNGFIRjNRazAxTTBWeGVXZ3dXVTVPU1ZBNGVsQlFkemxqVEdsNFYyTTNVM1F2VkdsVGFYcG9UM1JTVEdORVJqUTFZVkZ0WkUxblkyaDZXbkppWEc1a2EzTm5WMHh6TlhSM0syVk9lbVJKVjFack1VMURlVTlyZG5SRmFWQTRTV2gzYjFOVmEyTlNlVk55Y1hKMWFUUmlNak55SzNkc1ozQnVlbll5YTJONFhHNDRObFJPUjA1VlEyZFpSVUUwT0docWFHMXpZV2hCYURabVJWb3djMHhLV1djNWVGZDFZbVZ0ZG5kMGVreDZTMGhzTkVKTmExcE5VSFpDV0V4UVlVMWFYRzUwUlZKa1ZGWmxPREJ1UkhRdmFHbzRlRTVtUWtsb2NtOVRUMnMzSzFod1NFOXJUV2hSSzI1NFJURTROVFl3UVRkcGRrSXZUVmx4VEhGWVVHbGFlRXMyWEc1eVVqbFVVMlZWV1VSd2RYVXhhbk5xY2pKalMzRjFiSHBSV1U5VVFXOUlOalZwYUU1V1NVOXNja3RsTkM4NVNYZFFNbmhqV2pnd1EyZFpSVUUyUkZOV1hHNTFkMmhEVWtSVVFqTTRkRElyV1dsTlRWcGlLMngxV25sc1dtVklORXhWTDJoWGR5OW9RelI1UlhOMVkycExWR0UyY21KVVRGSjFiWFJTVGtoNGMzSXZYRzV0WjBWUk5uTndXQzk2Y2pscWJXTTFjMk5QUm5selNWUkhZbXgzYWtKdFZGbERiRXRRVEhSUE5FaDZLemxJTUhKV2NXYzJVMGRzYW5Sd1IxZFBURlZwWEc1b1dXWnVOa280WWpWQmVrRnFLM3BuT0doSWFqaHBjRTlGZHpGbkwzbzRXRTEyTkVWVVltTkRaMWxDZVhsSGMyMTBSbWRVVTNKYU1sazBZWFk1T1RsVlhHNDJlbUZyZEdGQlNWTXpka3QyT1hKSFFraG5Va3cxZEZKUE1scEZaRU5yYVhoM1UwSlZaMGx5ZUZrMldXRm1NRTlOUnpjMVoySmxiRGRwYjNwNVIwOVhYRzVRTTJaSE5Hd3JRMVpKTURaUFFUaEtURGRJV1hoRGEyMTRaV1pFTm5oTk5EVkVNSHBWYjJWNE4wMHZTVEIwY0dweVJHZGhPR3BOVEZFMFRsVlZlVEpqWEc1NE5XaFpVekZMTUZVemVVNUtWbm80ZVU0d2VucFJTMEpuVVVSVlVIcDVaSFZQTjFwaFZpOU9UVU15VURaVlFUaEZPR2xwU21kTFYzVmxkRFZsYWt0V1hHNTNiSGhOWkdVeFVGRk5NMWgzVG1oYWMzTk9WV1F2U0hCcllsbEtMelJQYWxGV1dURlNjamh2YWsxTk0xcDVUbFpYVjB4NE9HNVBSRVF2TTFGRldrTnJYRzVXVW0xSFlXRXJkbWR3UjBrMlQwTXdWbEpFZUVneVVVWm1VVE5UZURjM1IxUXpUM0pNWTFKUmNqRmtWVTU2Um0xRmRsSkpXbTFNTTBJd1QybEVRV3R2WEc1cmQyUmpRVkZMUW1kUlJGVmFObWgyV2tnclZEaGlWbGN5VWxGTE56RldSV3hKVjJWMlVtRjRTV3hYTTFkRU1VZEZVazVwUjFWNWRXdDRNMUZLTkVwaVhHNUlWemc1YjNnM05IcENhMDFRZUdad2QyNDBZblpJVkdZMVJHbEdMekozVTB0bk1qTlBTRmRuT1ZSWVUwSXJMMVZ4YmsxelRVWkhWVTVHVEhGWWEzaEtYRzUzVVdjelV6aHdRME13VDBvd05FbzFNMHc0YW0xcVJscFRVVVpvYkVvMlpqQnJXVzAwVDFsUldYTldLeTk2V2psb1FuQTFiVUU5UFZ4dUxTMHRMUzFGVGtRZ1VsTkJJRkJTU1ZaQlZFVWdTMFZaTFMwdExTMWNiaUo5Iiwib3V0cHV0IjoiTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRcE5TVWxGY0VGSlFrRkJTME5CVVVWQmVuQjRhMGxDVlVVNFoyTjZiRzVNY25oRU5saHFVelI0VjI0MlFUSkxURGRrVVRSSldDOHpPVEZ0VDI5aVEwbDRDbTE2YmprNVIwZEtZMU16WkhGcU9FZFNNMmQyWW1GeVRFaE9kVWRMYlVGMVNVODBTWEpwY1RaQlp6VmtWbVp5ZDBGR2FXcEhjVXh5VlhBNWFETTJlVW9LZDJsVWFuZEpjMFZPUXpBeFQwUnpkMWczV0haMVdXeFZPUzl4TnpOWVdGZFFWWGN6ZEc1VmVsWlVWM0JFYXpKVUszRXpUamxSVVcxdWJYUm1WVmxJS3dwa1ZGUnZTemRrUlZocFNIVTBiSGcwU25KUVdVNTZXVVl6TDFWMVQzWklRVEJWV0V0U1ZscHlkV05pWkhWQ1QyTmxhVUZ3YnpsMFltSk9SRGR6Vkd4MENrdHdORmxYZUd0VGVrTlVWbTFPWVhGbllqZGxOMFpIZDFaWVVFWkZlV05YT1U5d1ltdEpibVpvY1dwNU9VaEVabGhPYmxsalZpdFVaVFJpTVZSdWIyOEtOV2x4U2pac1ZVTmtZMFJJZEhVM09YVnNWSGRYZFRKdVVVaHlPRVkyU201U2JuSmphWGRKUkVGUlFVSkJiMGxDUVVGdFpEaFFSVzVYVmtGVmMzSjFSZ3BvVDBSb1JYWm1VVEY0TlVKMGFXbG1VMWh2VlRKaFNIbE9hRGhHUXpSR2FFSkNUVmxITTBOR1J6ZHpibUZsU25wU1dUQk9Sa3BSVkhRMWJWUjRSVnA2Q25KTFNDdDNiWFZ6T1VoVFJrTTJXV3hhU1dRemJVeDJNRXR0Vkhodk1FbG5hVEZpT0d4YVpGRlJWRlpYYURGM2FrMVRhVGRXVEcwM2IxUmtZblJsVUdzS2FVMUVXWEU1TUhwNmJIaG5aalJ3TlZwUVNuUndZVVZMWms5MWVIVldhR1JrZDBzdlpIaHJTVWx2YW5SdE4zUTFNRkpsT1ZKcE1rUjZkVWx4VDBWQmFBcDNNMmQ0YUhGM1FrMDFNMFZ4ZVdnd1dVNU9TVkE0ZWxCUWR6bGpUR2w0VjJNM1UzUXZWR2xUYVhwb1QzUlNUR05FUmpRMVlWRnRaRTFuWTJoNlduSmlDbVJyYzJkWFRITTFkSGNyWlU1NlpFbFhWbXN4VFVONVQydDJkRVZwVURoSmFIZHZVMVZyWTFKNVUzSnhjblZwTkdJeU0zSXJkMnhuY0c1NmRqSnJZM2dLT0RaVVRrZE9WVU5uV1VWQk5EaG9hbWh0YzJGb1FXZzJaa1ZhTUhOTVNsbG5PWGhYZFdKbGJYWjNkSHBNZWt0SWJEUkNUV3RhVFZCMlFsaE1VR0ZOV2dwMFJWSmtWRlpsT0RCdVJIUXZhR280ZUU1bVFrbG9jbTlUVDJzM0sxaHdTRTlyVFdoUksyNTRSVEU0TlRZd1FUZHBka0l2VFZseFRIRllVR2xhZUVzMkNuSlNPVlJUWlZWWlJIQjFkVEZxYzJweU1tTkxjWFZzZWxGWlQxUkJiMGcyTldsb1RsWkpUMnh5UzJVMEx6bEpkMUF5ZUdOYU9EQkRaMWxGUVRaRVUxWUtkWGRvUTFKRVZFSXpPSFF5SzFscFRVMWFZaXRzZFZwNWJGcGxTRFJNVlM5b1YzY3ZhRU0wZVVWemRXTnFTMVJoTm5KaVZFeFNkVzEwVWs1SWVITnlMd3B0WjBWUk5uTndXQzk2Y2pscWJXTTFjMk5QUm5selNWUkhZbXgzYWtKdFZGbERiRXRRVEhSUE5FaDZLemxJTUhKV2NXYzJVMGRzYW5Sd1IxZFBURlZwQ21oWlptNDJTamhpTlVGNlFXb3JlbWM0YUVocU9HbHdUMFYzTVdjdmVqaFlUWFkwUlZSaVkwTm5XVUo1ZVVkemJYUkdaMVJUY2xveVdUUmhkams1T1ZVS05ucGhhM1JoUVVsVE0zWkxkamx5UjBKSVoxSk1OWFJTVHpKYVJXUkRhMmw0ZDFOQ1ZXZEpjbmhaTmxsaFpqQlBUVWMzTldkaVpXdzNhVzk2ZVVkUFZ3cFFNMlpITkd3clExWkpNRFpQUVRoS1REZElXWGhEYTIxNFpXWkVObmhOTkRWRU1IcFZiMlY0TjAwdlNUQjBjR3B5UkdkaE9HcE5URkUwVGxWVmVUSmpDbmcxYUZsVE1Vc3dWVE41VGtwV2VqaDVUakI2ZWxGTFFtZFJSRlZRZW5sa2RVODNXbUZXTDA1TlF6SlFObFZCT0VVNGFXbEtaMHRYZFdWME5XVnFTMVlLZDJ4NFRXUmxNVkJSVFROWWQwNW9Xbk56VGxWa0wwaHdhMkpaU2k4MFQycFJWbGt4VW5JNGIycE5UVE5hZVU1V1YxZE1lRGh1VDBSRUx6TlJSVnBEYXdwV1VtMUhZV0VyZG1kd1IwazJUME13VmxKRWVFZ3lVVVptVVROVGVEYzNSMVF6VDNKTVkxSlJjakZrVlU1NlJtMUZkbEpKV20xTU0wSXdUMmxFUVd0dkNtdDNaR05CVVV0Q1oxRkVWVm8yYUhaYVNDdFVPR0pXVnpKU1VVczNNVlpGYkVsWFpYWlNZWGhKYkZjelYwUXhSMFZTVG1sSFZYbDFhM2d6VVVvMFNtSUtTRmM0T1c5NE56UjZRbXROVUhobWNIZHVOR0oyU0ZSbU5VUnBSaTh5ZDFOTFp6SXpUMGhYWnpsVVdGTkNLeTlWY1c1TmMwMUdSMVZPUmt4eFdHdDRTZ3AzVVdjelV6aHdRME13VDBvd05FbzFNMHc0YW0xcVJscFRVVVpvYkVvMlpqQnJXVzAwVDFsUldYTldLeTk2V2psb1FuQTFiVUU5UFFvdExTMHRMVVZPUkNCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRPT0ifV19
  .random.last-render: eyJjaGFydCI6InNoYTI1Njo1ZTYwYTFjMTA5MzhhYWNmMjdlMWExYjU5ZmU4ZGI0MGI5NzdhN2EwZDIyYjRhZWViMTg1OTgxNzUxYTY3NDYwIiwidmFsdWVzIjoiNTZhOGI5NjU5N2M5MmU3ZTA5ZmUwZDVlODY1YWFjMTQwZGJiNmJhYmY4ODdjYzU4YWI5MzZlOWE2NmEwYTg2MyIsInNlYWwiOiIzMTdlOGMwZTg5ZDEiLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMtYWNjb3VudC1hZG1pbiIsIktleSI6InBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJhZG1pbi1wYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiY2FjaGUtcGFzc3dvcmQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6ImNhY2hlLXVybCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6Imhhc2hlZC1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6Imluc3RhbmNlLWlkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJzbXRwLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLXRscyIsIktleSI6ImNhLmNydCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy10bHMiLCJLZXkiOiJodHBhc3N3ZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy10bHMiLCJLZXkiOiJtZXRyaWNzLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLXRscyIsIktleSI6InRscy5jcnQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMtdGxzIiwiS2V5IjoidGxzLmtleSJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwiSW5kZXgiOjAsImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJrUkRRMEZtZVdkQmQwbENRV2RKVWtGTFJWVkhaakJNVXpGM1VubEZRbEF4WWpSdk1qRXdkMFJSV1VwTGIxcEphSFpqVGtGUlJVeENVVUYzWEc1R1JFVlRUVUpCUjBFeFZVVkJlRTFLWWtkV2Exb3lWbmxNVjA1b1RVSTBXRVJVU1ROTlJFVjNUV3BCZUUxNlNYcE5WbTlZUkZSTk1rMVVTWHBOUkVGNFhHNU5la2w2VFZadmQwWkVSVk5OUWtGSFFURlZSVUY0VFVwaVIxWnJXakpXZVV4WFRtaE5TVWxDU1dwQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSUlVaQlFVOURYRzVCVVRoQlRVbEpRa05uUzBOQlVVVkJjVVZaVldZcldtY3dhMjlyTUUweU5tUjNSRzFQVUdOeE1tb3JhMlVyZVc0clVsTnNWR05tTUhkdU5rUkRiRnBLWEc1UlNVcHpjbmxIUm1Sak4yZGpaMjlTUWpZNVNtUk9UelZGTUcxdFZWaFlaRk50UzBWc0szSlhhRzkzYVVKQmVrWXdTV0pTWjNsR1VGWkNWR3BrU0VaaVhHNUZTWFZ3ZG1aTFUzRlJVamhCY2pKME5XWnBXbmhrZVcxUWVFUnJkbnBZWWpoNFlYSnNlbEpRUWs5UWNtdEtUemhXY2tsSVRUbHdSR3BzTDFkRVFVa3JYRzR3YzFkalFsbDFSbG81SzBOeWJFWlZWSEF4TWpKeU4wWnFjSEJyYjFGb1VHWnBjemN6ZUhWNWFGazVUMjkzZEhjMVdHdFlkMDV5Y0U1T1IxQlZXVk5QWEc1dU9HSkxSV0ZsTjNKU1EyNVpXVk5SVWpGT1kzTlZhakZ4U2s0clZVZ3ZaWFJQUlZGUVJVWndaMjlXVEhoRGJFMDBkVkpEUVVwSE5IVlhjSFpYUlZSVFhHNU5UMU42TnpaUWJpOWphVGxqYkd4U1dIaE9abGQyTUROYVUyWlBaMUkzYkdweE0yRktkMGxFUVZGQlFtOHlSWGRZZWtGUFFtZE9Wa2hST0VKQlpqaEZYRzVDUVUxRFFYRlJkMGhSV1VSV1VqQnNRa0paZDBaQldVbExkMWxDUWxGVlNFRjNSVWREUTNOSFFWRlZSa0ozVFVOTlFUaEhRVEZWWkVWM1JVSXZkMUZHWEc1TlFVMUNRV1k0ZDBoUldVUldVakJQUWtKWlJVWlBVVlZLUVhkUVVrTnRiVTVhZWpWV1RGWlhjSHBpYVRWT1dVSk5RVEJIUTFOeFIxTkpZak5FVVVWQ1hHNURkMVZCUVRSSlFrRlJRbkpMV0ZSeWRWbDViMEZQVWxkV2VXaHNaV0ZKYm5oV2VVVm9hSGh4T1dGNGQxVXdRVWtyWVVKclFVOXJOVXNyVjNnNWJrZzJYRzVNVVRSak5GZDZlSFZQZEUxclpsSmFjRWd4V0RrclQyZENTalpyTjI5eFYwc3pTSFZVVFZoU1YxazJhbGcwYVdwNGQzcHNaRkJ6VEc1V1NDOUliVWd2WEc1dmVYSkRZek5XV0ROTFRuZGljVzlUUjJOVFNIVm5TM1JYY25wclpqRndXazVCYkhKM2EycENXVkpaU2t4VE0wMUZOa1pTSzJSM1MwWkxkRTlDTUZsclhHNXdWekJTWjNWVE9VNVpWRGhCZVRoTmNHWXhjMlppY2xneVIyNTRVSFUwZG5SVlduZ3ZXVXRGV1daalJXdGpRWGxWWjBoemJXODBSSFV4WldRMU15dDVYRzVIYVc1b1VHOTRUMmgxVlRCWGExZGtUR2hrU0VGMGRIZHRVWFJrYldad1FrMU1XV05RYVdSbVFrTk5WMVV3WjFocWFVbGliMHhaWVRSbGRXRnRZMGxCWEc1YVF6ZE9Wa3hwU1ZkT0wxVmhlbk0xYUVWU05EQlpRMFU0V1ZsUGFuQlNiVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlhCQlNVSkJRVXREUVZGRlFYRkZXVlZtSzFwbk1HdHZhekJOTWpaa2QwUnRUMUJqY1RKcUsydGxLM2x1SzFKVGJGUmpaakIzYmpaRVEyeGFTbHh1VVVsS2MzSjVSMFprWXpkblkyZHZVa0kyT1Vwa1RrODFSVEJ0YlZWWVdHUlRiVXRGYkN0eVYyaHZkMmxDUVhwR01FbGlVbWQ1UmxCV1FsUnFaRWhHWWx4dVJVbDFjSFptUzFOeFVWSTRRWEl5ZERWbWFWcDRaSGx0VUhoRWEzWjZXR0k0ZUdGeWJIcFNVRUpQVUhKclNrODRWbkpKU0UwNWNFUnFiQzlYUkVGSksxeHVNSE5YWTBKWmRVWmFPU3REY214R1ZWUndNVEl5Y2pkR2FuQndhMjlSYUZCbWFYTTNNM2gxZVdoWk9VOXZkM1IzTlZocldIZE9jbkJPVGtkUVZWbFRUMXh1YmpoaVMwVmhaVGR5VWtOdVdWbFRVVkl4VG1OelZXb3hjVXBPSzFWSUwyVjBUMFZSVUVWR2NHZHZWa3g0UTJ4Tk5IVlNRMEZLUnpSMVYzQjJWMFZVVTF4dVRVOVRlamMyVUc0dlkyazVZMnhzVWxoNFRtWlhkakF6V2xObVQyZFNOMnhxY1ROaFNuZEpSRUZSUVVKQmIwbENRVU50UVhZeVYyTlRTakJXVGtka1lseHViRzVZY21aMGVtd3JWMlpET0hGeGRDOHJMM0pMTm04elpYbE1UbGRVZVdaak5HMDFiMVo2UVdjNE5DdHlRbFF3WW5GaVlXdE9LMFJ4VFRSa1EwTjRibHh1VTJGRmFrVXhhakI2ZEhnMGFUVnpPRWQ2TkVoUmJqRTFTbUoxZWs5NlduQkVka1JTZDFwbVlqQkdhRzVvY2paWFZXVkhObTk0UzNWRVZVeFpkemxLTVZ4dVZXbzFkV2hRZGxOS2RuTndlVGwyYnpGRVlqbDVaRVE0VFVaV1dUTXhTbTlxVGpKYVZVRjVkSEJ3VEZsS2FWUm5SRTVsYWpkSlZVOXdiR3hLWXpoYU5WeHVRa3RNVVdabWJsVlROamhSVDI0d1dVOVBlWFpUUVUxTlVHTllkVTQxV2twWVNEUmpWM1ZGWVRscGRuQnNlSFZpY1dGQlpVOTBSbXh4Wnk4eVpFMWpVbHh1UXpBM2RGVldXbVJpVmtZeWEzcHljSEJxVm5BeWExaHRlVU5OWWxKNVpXbE1ZMlUwU0hoR1RrWkNPRkUzTDFkc2F6WndjbWx3UnpnNWFubFpUbTFCTVZ4dWFUUnNiMHhyUlVObldVVkJNbEJoYUVneE9DdDZaa0ZVV1hCWVdGaHZhWGd5ZGpsc1MxQnpTekpFWldSMmRFVnFNM2t3S3pJMlRXbzBTMWxWYzBrdksxeHVWbUpWU2xvek5rdGlPVVZ0VUNzeVRWYzFkVkpEU2xkUFFVVXdSekV6VFd0RlZVSXJkM05yT0dkdVRqUm5SVFYzTmsxVlluaE5TREJOZGprMksybHNWMXh1V0dacFpFOTFaekJMVkVwUlRXWlRVMWhOUWpJNU0wMU9URXRYUzBSblJ6SnhjMFU0VWtGV1JIa3ZSWGhYTm1jNU9DdFdWalV2YTBObldVVkJlRzk2VFZ4dVNXcFNiRVUwZUVwNGJrdEZOMU5TZVhGSFNrZDJkVUUxUTFWa1NHTnlRakZPV1dWRWFFb3ZSbm9yZEZSemFFdEJXREZqVkhOVWVHRXJhbGhPY2pONFNGeHVLMmxNVEdkRldWbDFkRXRyZFVacFExQm9hVUk0WjJnMUwyVjBjbTlFYlZkcWIzZzVaelo1TDJ0T05GUnlkMWd2TVUxUmFuSjBiMFJCUWtweVpUVXpNVnh1V21WT2FGSnZSbGRsVFV4SmNtSkNTRkl3V1dOMGNXRkJLMWxaWWtKTGVEUnVRV055YlhnNFEyZFpSVUYwVjI5eWRWZzJOMnhvYTNKTVIwUmpZamhvWlZ4dU5YZzFjMkZOVEZwQk5HZHNiRFYwY1c5cU9VUTRkMVpNYURWc00ySldaRXAwUlV0dVRsZHRhWFZtUzNCVFFWVkxUM05OZFd3ek0zUXJZVkoxYkhoS1NWeHVNREJCV21acFoydE9NMUF3UXpFd1RHNXBZa3R1UmtGT1RDdE9aRFJtVmxWeFZXbHlkRGhxV0dKTFkwMVdWMnRMVWxKSlRuQTRWVVV2UWsxRVFqaHJOVnh1UVhwcFIyVjBNMjlJV1hnd01rRTBjV3d4YUc4MU5HdERaMWxDZGtkRk1FbFFiMVJ1TkZSR1QyaHliREUzTVZSM1puSjZWRUpMWTJ4V0szSlZZelJRUWx4dWVHVmxSRUk1YzNCTllWZE9SaXRyV1dJMlMyNUpkbmhOTUVadlkyWk5MMUpYUkV4Q2RsaGpUVFJrZDJ4QlprVjFVMWwzT0VoNE5GUlJLM3BsY0VKd2JseHVMMHBuYlZkNmVEbEdTMWQ1Tkhkd05IaEtObkZ6V0ZoSlZHOVplR3AyY2tkWVpXOUxRakJwV2toWVVXOUxNa0pYYzNoYVVqVlBlRFZ6WkROblUxcHFZVnh1ZUZCQ1ZGSlJTMEpuVVVOMFYzVkxkamwyYmxwMldFRkNTbmhIV1U1U1VHWldlRXcyUjFwUVp6bHBTRXRLY0RoM01XeFpiakpxTW5wRVNqQlBXa3g2Ymx4dVVDOVZjMnhpVXl0aFZWRlRPV2xaTTFKeFEzcHhiRXNyTVVwU05VaHpLMmRRVGtsTGRFUnZTRTFhUWs5aWNIUm1lRVptWVhOUU56RkNNakJzTW5kcFpWeHViWEI2T1RCVVIwSnFUbU5CUXpSSFF6bDZjbmxJWmpsMlNrcExZbEowVDI1Sk1HOXRkWHBJY1U5ckt6WnBWV2RVUm5aVVJHTkJQVDFjYmkwdExTMHRSVTVFSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNGlmUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo3NCIsIkluZGV4IjowLCJhcmdzIjoiNDM5MDJmM2RmNmE4M2Y3YmZjODMwMTNmYzUyMWQzMjM3ZDc4MWYwYTgzZjg2OTg1NGM4MGIyNjA4MTc2OTI3MyIsInZhbHVlIjoiZXlKRFpYSjBJam9pTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0WEc1TlNVbEVUMFJEUTBGcFEyZEJkMGxDUVdkSlVXVXhTR0ZLUnpKYWJqZEVZblEwYW5odEx6UlZibnBCVGtKbmEzRm9hMmxIT1hjd1FrRlJjMFpCUkVGVlhHNU5Va2wzUlVGWlJGWlJVVVJGZDJ4eldsZFNibHBZU1hSWk1rVjNTR2hqVGsxcVkzZE5WRUY1VFVSRmVrMXFUVFJYYUdOT1RYcFplRTFxVFhkTlJFVjZYRzVOYWswMFYycEJZMDFTYjNkSFFWbEVWbEZSUkVWNFJtbGlNamx5WTNrMWJHVkhSblJqUjNoc1RHMDVlVnA2UTBOQlUwbDNSRkZaU2t0dldrbG9kbU5PWEc1QlVVVkNRbEZCUkdkblJWQkJSRU5EUVZGdlEyZG5SVUpCVFRaaldrTkJWa0pRU1VoTk5WcDVOamhSSzJ3ME1IVk5WbkFyWjA1cGFTc3pWVTlEUmk4NVhHNHZaRnBxY1VkM2FVMWFjelV2WmxKb2FWaEZkRE5oYnk5Q2EyUTBUREl5Y1hsNGVtSm9hWEJuVEdsRWRVTkxOSEYxWjBsUFdGWllOamhCUWxsdmVIRnBYRzQyTVV0bVdXUXJjMmxqU1dzME9FTk1Ra1JSZEU1VVp6ZE5SaXN4TnpkdFNsWlFaaloxT1RFeE1Xb3hUVTQzV2pGTk1WVXhjVkUxVG1zdmNYUjZabFZGWEc1S2NEVnlXREZIUWk5dVZUQTJRM1V6VWtZMGFEZDFTbU5sUTJGNk1rUmpNa0prTHpGTWFuSjRkMDVHUm5sclZsZGhOMjVITTJKblZHNUliMmRMWVZCaVhHNVhNbnBSS3pkRk5XSlRjV1ZIUm5OYVJYTjNhekZhYWxkeGIwY3JNM1Y0VW5OR1ZucDRVazF1Um5aVWNWYzFRMG96TkdGdk9IWlNkek14ZWxveVNFWm1YRzVyTTNWSE9WVTFOa3RQV1hGcFpYQldRVzVZUVhnM1luVXZZbkJWT0VaeWRIQXdRall2UW1WcFdqQmFOak5KYzBOQmQwVkJRV0ZPSzAxSWQzZEVaMWxFWEc1V1VqQlFRVkZJTDBKQlVVUkJaMWRuVFVJd1IwRXhWV1JLVVZGWFRVSlJSME5EYzBkQlVWVkdRbmROUWtKblozSkNaMFZHUWxGalJFRnFRVTFDWjA1V1hHNUlVazFDUVdZNFJVRnFRVUZOUWpoSFFURlZaRWwzVVZsTlFtRkJSazlSVlVwQmQxQlNRMjF0VGxwNk5WWk1WbGR3ZW1KcE5VNVpRazFDZDBkQk1WVmtYRzVGVVZGV1RVSlBRMFZYU25aaU1uUjZURzFXTkZsWE1YZGlSMVYxWWpOS2JrMUJNRWREVTNGSFUwbGlNMFJSUlVKRGQxVkJRVFJKUWtGUlFqaHNVbnBwWEc1M1pWRlhjbEZHYTNsdEsxUXlXR1V5VWpaQ2JFaFFSR3QzT1RkdmNreHJNR0ZIYjBSWGRWbExjakZvV0ZSV2VFVnZkVmRCSzFjMmEySk1ZMnhLT0RFd1hHNTRVWE5OU1hWYVVqaGxaRlZXVUhZclQyRm5hR3BvVkZRdmJsUlVVekZRWmxoMVdDdDBPSGhvUTBkaU9FdzViR0l6VW5BMVZsTlljRVZsZVZaVWRHaG5YRzVIUWl0Sll5dEJObFZVUTJ0ck9WSXZWQ3R4UldwcGFVOTNiMGhKVDBNcmJFdzBkRzVKU2xSRVZHMVJMMDlvYmk5RGVXNWFXaTlUTTNsdWNWRnhOVlJ6WEc1c1JGVjNUalE1U1ZkblpIWk5Ta2xyWkVsRloxRlJTVTk0VldreFUwWXlUekYwU2xnMGVVSllSbVEwYmpJeWVEVmpWM3BNUzI1T1pXUnNaMW8yVld4S1hHNUxiV1p3ZUhrM01VOUJUMnBoYzB4NmRXaGxjREJVUTFNMFFVRTFZVGxVUlVjeWMzSTVNakpKYlZoWWRtZFhSa0Z0WjB0c2FIRnZRMDh3ZVhGWWVVODNYRzVSTDB0d1kwRXhXRkJwYzJobEsxVmlYRzR0TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzRpTENKTFpYa2lPaUl0TFMwdExVSkZSMGxPSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNU5TVWxGY0VGSlFrRkJTME5CVVVWQmVuQjRhMGxDVlVVNFoyTjZiRzVNY25oRU5saHFVelI0VjI0MlFUSkxURGRrVVRSSldDOHpPVEZ0VDI5aVEwbDRYRzV0ZW00NU9VZEhTbU5UTTJSeGFqaEhVak5uZG1KaGNreElUblZIUzIxQmRVbFBORWx5YVhFMlFXYzFaRlptY25kQlJtbHFSM0ZNY2xWd09XZ3pObmxLWEc1M2FWUnFkMGx6UlU1RE1ERlBSSE4zV0RkWWRuVlpiRlU1TDNFM00xaFlWMUJWZHpOMGJsVjZWbFJYY0VSck1sUXJjVE5PT1ZGUmJXNXRkR1pWV1VnclhHNWtWRlJ2U3pka1JWaHBTSFUwYkhnMFNuSlFXVTU2V1VZekwxVjFUM1pJUVRCVldFdFNWbHB5ZFdOaVpIVkNUMk5sYVVGd2J6bDBZbUpPUkRkelZHeDBYRzVMY0RSWlYzaHJVM3BEVkZadFRtRnhaMkkzWlRkR1IzZFdXRkJHUlhsalZ6bFBjR0pyU1c1bWFIRnFlVGxJUkdaWVRtNVpZMVlyVkdVMFlqRlVibTl2WEc0MWFYRktObXhWUTJSalJFaDBkVGM1ZFd4VWQxZDFNbTVSU0hJNFJqWktibEp1Y21OcGQwbEVRVkZCUWtGdlNVSkJRVzFrT0ZCRmJsZFdRVlZ6Y25WR1hHNW9UMFJvUlhabVVURjROVUowYVdsbVUxaHZWVEpoU0hsT2FEaEdRelJHYUVKQ1RWbEhNME5HUnpkemJtRmxTbnBTV1RCT1JrcFJWSFExYlZSNFJWcDZYRzV5UzBncmQyMTFjemxJVTBaRE5sbHNXa2xrTTIxTWRqQkxiVlI0YnpCSloya3hZamhzV21SUlVWUldWMmd4ZDJwTlUyazNWa3h0TjI5VVpHSjBaVkJyWEc1cFRVUlpjVGt3ZW5wc2VHZG1OSEExV2xCS2RIQmhSVXRtVDNWNGRWWm9aR1IzU3k5a2VHdEpTVzlxZEcwM2REVXdVbVU1VW1reVJIcDFTWEZQUlVGb1hHNTNNMmQ0YUhGM1FrMDFNMFZ4ZVdnd1dVNU9TVkE0ZWxCUWR6bGpUR2w0VjJNM1UzUXZWR2xUYVhwb1QzUlNUR05FUmpRMVlWRnRaRTFuWTJoNlduSmlYRzVrYTNOblYweHpOWFIzSzJWT2VtUkpWMVpyTVUxRGVVOXJkblJGYVZBNFNXaDNiMU5WYTJOU2VWTnljWEoxYVRSaU1qTnlLM2RzWjNCdWVuWXlhMk40WEc0NE5sUk9SMDVWUTJkWlJVRTBPR2hxYUcxellXaEJhRFptUlZvd2MweEtXV2M1ZUZkMVltVnRkbmQwZWt4NlMwaHNORUpOYTFwTlVIWkNXRXhRWVUxYVhHNTBSVkprVkZabE9EQnVSSFF2YUdvNGVFNW1Ra2xvY205VFQyczNLMWh3U0U5clRXaFJLMjU0UlRFNE5UWXdRVGRwZGtJdlRWbHhUSEZZVUdsYWVFczJYRzV5VWpsVVUyVlZXVVJ3ZFhVeGFuTnFjakpqUzNGMWJIcFJXVTlVUVc5SU5qVnBhRTVXU1U5c2NrdGxOQzg1U1hkUU1uaGpXamd3UTJkWlJVRTJSRk5XWEc1MWQyaERVa1JVUWpNNGRESXJXV2xOVFZwaUsyeDFXbmxzV21WSU5FeFZMMmhYZHk5b1F6UjVSWE4xWTJwTFZHRTJjbUpVVEZKMWJYUlNUa2g0YzNJdlhHNXRaMFZSTm5Od1dDOTZjamxxYldNMWMyTlBSbmx6U1ZSSFlteDNha0p0VkZsRGJFdFFUSFJQTkVoNkt6bElNSEpXY1djMlUwZHNhblJ3UjFkUFRGVnBYRzVvV1dadU5rbzRZalZCZWtGcUszcG5PR2hJYWpocGNFOUZkekZuTDNvNFdFMTJORVZVWW1ORFoxbENlWGxIYzIxMFJtZFVVM0phTWxrMFlYWTVPVGxWWEc0MmVtRnJkR0ZCU1ZNemRrdDJPWEpIUWtoblVrdzFkRkpQTWxwRlpFTnJhWGgzVTBKVlowbHllRmsyV1dGbU1FOU5SemMxWjJKbGJEZHBiM3A1UjA5WFhHNVFNMlpITkd3clExWkpNRFpQUVRoS1REZElXWGhEYTIxNFpXWkVObmhOTkRWRU1IcFZiMlY0TjAwdlNUQjBjR3B5UkdkaE9HcE5URkUwVGxWVmVUSmpYRzU0TldoWlV6RkxNRlV6ZVU1S1ZubzRlVTR3ZW5wUlMwSm5VVVJWVUhwNVpIVlBOMXBoVmk5T1RVTXlVRFpWUVRoRk9HbHBTbWRMVjNWbGREVmxha3RXWEc1M2JIaE5aR1V4VUZGTk0xaDNUbWhhYzNOT1ZXUXZTSEJyWWxsS0x6UlBhbEZXV1RGU2NqaHZhazFOTTFwNVRsWlhWMHg0T0c1UFJFUXZNMUZGV2tOclhHNVdVbTFIWVdFcmRtZHdSMGsyVDBNd1ZsSkVlRWd5VVVabVVUTlRlRGMzUjFRelQzSk1ZMUpSY2pGa1ZVNTZSbTFGZGxKSldtMU1NMEl3VDJsRVFXdHZYRzVyZDJSalFWRkxRbWRSUkZWYU5taDJXa2dyVkRoaVZsY3lVbEZMTnpGV1JXeEpWMlYyVW1GNFNXeFhNMWRFTVVkRlVrNXBSMVY1ZFd0NE0xRktORXBpWEc1SVZ6ZzViM2czTkhwQ2EwMVFlR1p3ZDI0MFluWklWR1kxUkdsR0x6SjNVMHRuTWpOUFNGZG5PVlJZVTBJckwxVnhiazF6VFVaSFZVNUdUSEZZYTNoS1hHNTNVV2N6VXpod1EwTXdUMG93TkVvMU0wdzRhbTFxUmxwVFVVWm9iRW8yWmpCcldXMDBUMWxSV1hOV0t5OTZXamxvUW5BMWJVRTlQVnh1TFMwdExTMUZUa1FnVWxOQklGQlNTVlpCVkVVZ1MwVlpMUzB0TFMxY2JpSjkifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjE1NCIsIkluZGV4IjowLCJ2YWx1ZSI6ImRGQnRXbUZ4ZGpoM2JFVlhWWGxETnc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6NDIwIiwiSW5kZXgiOjAsImFyZ3MiOiI0YTg0NDJkZmI0ZTgwMDUyZWNhY2EzODRiYjRhOGQ3YTU4Y2M3ZDMzNmJhODMxYTk2MjFlNzc2NjJmYjlkOGUyIiwidmFsdWUiOiJiV1YwY21samN6b2tNbUVrTVRBa2VWVXVUa2RMWm1SbVkzVnpZM1p2Vm05cFRXdGlaUzk2U2tWcVZtVTNUMDVqUlV0NVpVNU9UbWxHYVZGeWJrUlFlV3hSUkRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjAsInZhbHVlIjoiTjA1VmMydFpRVU4wU0ZKWWFrUTNSMlJEVXpFPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjowLCJ2YWx1ZSI6ImRYSjVlWGd5UTJwWFlWYzJOVUUwYjBadlRrVTJibVpDIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjEsInZhbHVlIjoiTVRocU9YaHpRVVYyU0c5WFdXOUlXbEphWlcxV01XeFgifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MCwidmFsdWUiOiJkM1F2Ym5abVMwZFhWbVl3VmpKWE1YUm1kMk5pTDJveVlWbzBVamxaUTFOcE0zY3pWekl4V1RkUE1EMD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MCwidmFsdWUiOiJNR015TkRVek1USXRZMk5tWkMwMFltSTRMVGd6TVRVdFpqSTBOMkl6WlRJNFlUUm0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MCwidmFsdWUiOiJVVFJPTjNKRVkycFdiRUkxV2xOSVpIcGpUMHhzTWtkemMxQkJXR1p1UjA4PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjowLCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MSwidmFsdWUiOiJPUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIsInZhbHVlIjoiTXc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjozLCJ2YWx1ZSI6Ik13PT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NCwidmFsdWUiOiJNVEE9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjUsInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo2LCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NywidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjgsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo5LCJ2YWx1ZSI6Ik9BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTAsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMSwidmFsdWUiOiJNZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6Nzk0IiwiSW5kZXgiOjAsInZhbHVlIjoiVFd0R2FWWlRWMUZWZUdWSVp6SndRVEJ0TkRCTVJtVm5NV0Z4YmtacFpEQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJJbmRleCI6MCwidmFsdWUiOiJVVVZIUjFCS1FVUmhUVXhwZGxkMWRFTklRM0J5V0c5clNFSlVXbnB5UVZRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsIkluZGV4IjowLCJ2YWx1ZSI6IldUUTRhblpWU1VrMGNURmFaVlZMUmtSS1kxcGlibGxvY0d0S1ZHVk1lR2s9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJJbmRleCI6MSwidmFsdWUiOiJOMDVWYzJ0WlFVTjBTRkpZYWtRM1IyUkRVekU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjIsInZhbHVlIjoiZFhKNWVYZ3lRMnBYWVZjMk5VRTBiMFp2VGtVMmJtWkMifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MywidmFsdWUiOiJNVGhxT1hoelFVVjJTRzlYV1c5SVdsSmFaVzFXTVd4WCJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsIkluZGV4IjoxLCJ2YWx1ZSI6ImQzUXZiblptUzBkWFZtWXdWakpYTVhSbWQyTmlMMm95WVZvMFVqbFpRMU5wTTNjelZ6SXhXVGRQTUQwPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ2NCIsIkluZGV4IjoxLCJ2YWx1ZSI6Ik1HTXlORFV6TVRJdFkyTm1aQzAwWW1JNExUZ3pNVFV0WmpJME4ySXpaVEk0WVRSbSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ5OSIsIkluZGV4IjoxLCJ2YWx1ZSI6IlVUUk9OM0pFWTJwV2JFSTFXbE5JWkhwalQweHNNa2R6YzFCQldHWnVSMDg9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEyLCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTMsInZhbHVlIjoiT1E9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNCwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE1LCJ2YWx1ZSI6Ik13PT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTYsInZhbHVlIjoiTVRBPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNywidmFsdWUiOiJOZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE4LCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTksInZhbHVlIjoiTVRNPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMCwidmFsdWUiOiJNVEk9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIxLCJ2YWx1ZSI6Ik9BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjIsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMywidmFsdWUiOiJNZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6Nzk0IiwiSW5kZXgiOjEsInZhbHVlIjoiVFd0R2FWWlRWMUZWZUdWSVp6SndRVEJ0TkRCTVJtVm5NV0Z4YmtacFpEQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJJbmRleCI6MSwidmFsdWUiOiJVVVZIUjFCS1FVUmhUVXhwZGxkMWRFTklRM0J5V0c5clNFSlVXbnB5UVZRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsIkluZGV4IjoxLCJ2YWx1ZSI6IldUUTRhblpWU1VrMGNURmFaVlZMUmtSS1kxcGlibGxvY0d0S1ZHVk1lR2s9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsIkluZGV4IjowLCJ2YWx1ZSI6ImNGQkRaVXBYT1hkbWExY3lNMEpVV1E9PSJ9XSwiZGVyaXZlZCI6WyIwYTZlZjVkZDdhNzkiXX0=
  pepper: MTQ5YzQ5NDkzMGM5NTg2ODViYmYzZWFjMmJhNzUxOThkZTlhMDZmMWY0NTI0ZjYxNzUwYzE0Y2UwMTVkMmUxNA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:32:19Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-generated
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1311"
  uid: c5c91d37-ec7c-42e0-9000-385c9f9bf74c
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:32:18Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-values-jzszcfifqr
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1255"
  uid: 88277fe6-e612-4fc9-a501-45706ed69064
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: bGVkZ2VyLXJ3LnRlc3RyZWNvcmRyZWxlYXNlLWtlcHRkYXRhLTIuc3Zj
  password: UUJFWUJSNlZOS1I2Q1VWT1EzRFdJRjRWVVA=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpRQkVZQlI2Vk5LUjZDVVZPUTNEV0lGNFZVUEBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMi5zdmM6NTQzMi9hcHA=
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/ledger
    zaentrum.io/owner-uid: 0ba4b69a-0654-4923-af10-c49191c09bee
    zaentrum.io/provenance: owned
    zaentrum.io/revision: ADQ5RHMOLHZGYKKEVTWNNLNSIF
  creationTimestamp: "2027-01-02T01:31:09Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-bind.postgres.ledger
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "937"
  uid: ec302379-e7e3-4094-a1c4-6e6311a6a25b
type: Opaque
---
apiVersion: v1
data:
  .random.last-render: eyJjaGFydCI6InNoYTI1NjowNTkxZjY2ZTJlZDc0YjhmNWUzNmRjNzVkNDllYzllNzVhOTdhZmNhNGVkOTdlMGQxNDkxODU5MWZhNDM2MTg1IiwidmFsdWVzIjoiYTdiZTRmZDAwOTJkNGY5ZDk0NjBjODVkODM3ZWJiNmM3Yzk0MTk2Y2Y4OTA2OThlYzk0YjlhODkyMzMxYTBhYyIsInNlYWwiOiI3MDYzNGZiZTY2OWUiLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWFjY291bnQtYWRtaW4iLCJLZXkiOiJwYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJsZWRnZXIta2V5cyIsIktleSI6ImFkbWluLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJsZWRnZXIta2V5cyIsIktleSI6ImNhY2hlLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiY2FjaGUtdXJsIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWtleXMiLCJLZXkiOiJoYXNoZWQta2V5In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiaW5zdGFuY2UtaWQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5Ijoic210cC1wYXNzd29yZCJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsIkluZGV4IjowLCJ2YWx1ZSI6ImRHOXFjRTF1VDFWYWRtOUpORUkxZG1sRU1tYz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MCwidmFsdWUiOiJhR2hPVW04NFRGSmxWMlk1VkZGRFJVNHljMjFxZW5CWSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoxLCJ2YWx1ZSI6IloyaEJNekJ5Y21zMk4yNW5SMkV6Ymxvd1Jua3hZbkJDIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwiSW5kZXgiOjAsInZhbHVlIjoiUzNRMlNIcDJZemd4Tm1sdGFUTlBNVWQyYzFScVFYSllSbEp0VVdrM05YZEtiRmRXZEZCbGRETTJiejA9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwiSW5kZXgiOjAsInZhbHVlIjoiWkdZNVptUmpPVEV0TVRNM01DMDBZV1V3TFRreU5tRXRNVGRsTmpVNVpUZGxZVEV6In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDk5IiwiSW5kZXgiOjAsInZhbHVlIjoiYnpaUlVVOUVVR0pyUzFsS1VUSlNNWEphTUV4blZ6RjBTRGxJY0UxRk1XZz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MCwidmFsdWUiOiJPUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEsInZhbHVlIjoiTXc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MywidmFsdWUiOiJNVFU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjQsInZhbHVlIjoiTUE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo1LCJ2YWx1ZSI6Ik1UQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NiwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjcsInZhbHVlIjoiTVRBPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo4LCJ2YWx1ZSI6Ik9BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6OSwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEwLCJ2YWx1ZSI6Ik9RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTEsInZhbHVlIjoiTVRFPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjowLCJ2YWx1ZSI6ImFrYzFVRGgyWVU1WldtRmFhVE14U1V0NU1qZDROM1o2TW5aSlVGSTNWVm89In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjAsInZhbHVlIjoiTTBZNWJUWkZkWEZwY25OS1JXWnJiRXhMTlZWWU4zRkdURXRHVFU1c1V6QT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MCwidmFsdWUiOiJOWHBRUW00MU1XUk1RelZ0WlZVeFVrNDNNbTlHTkhsdlYyOHhiRU5ZUzJnPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjEsInZhbHVlIjoiZEc5cWNFMXVUMVZhZG05Sk5FSTFkbWxFTW1jPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoyLCJ2YWx1ZSI6ImFHaE9VbTg0VEZKbFYyWTVWRkZEUlU0eWMyMXFlbkJZIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjMsInZhbHVlIjoiWjJoQk16QnljbXMyTjI1blIyRXpibG93Um5reFluQkMifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MSwidmFsdWUiOiJTM1EyU0hwMll6Z3hObWx0YVROUE1VZDJjMVJxUVhKWVJsSnRVV2szTlhkS2JGZFdkRkJsZERNMmJ6MD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MSwidmFsdWUiOiJaR1k1Wm1Sak9URXRNVE0zTUMwMFlXVXdMVGt5Tm1FdE1UZGxOalU1WlRkbFlURXoifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MSwidmFsdWUiOiJielpSVVU5RVVHSnJTMWxLVVRKU01YSmFNRXhuVnpGMFNEbEljRTFGTVdnPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMiwidmFsdWUiOiJPUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEzLCJ2YWx1ZSI6Ik13PT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTQsInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNSwidmFsdWUiOiJNVFU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE2LCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTcsInZhbHVlIjoiTVRBPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxOCwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE5LCJ2YWx1ZSI6Ik1UQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjAsInZhbHVlIjoiT0E9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMSwidmFsdWUiOiJNdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIyLCJ2YWx1ZSI6Ik9RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjMsInZhbHVlIjoiTVRFPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjoxLCJ2YWx1ZSI6ImFrYzFVRGgyWVU1WldtRmFhVE14U1V0NU1qZDROM1o2TW5aSlVGSTNWVm89In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjEsInZhbHVlIjoiTTBZNWJUWkZkWEZwY25OS1JXWnJiRXhMTlZWWU4zRkdURXRHVFU1c1V6QT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MSwidmFsdWUiOiJOWHBRUW00MU1XUk1RelZ0WlZVeFVrNDNNbTlHTkhsdlYyOHhiRU5ZUzJnPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJJbmRleCI6MCwidmFsdWUiOiJibE5MVkRCRlRuQjRaWGxNUTFwWGFRPT0ifV0sImRlcml2ZWQiOlsiNTJmODA5YmQxMGJmIl19
  .random.ledger-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWFjY291bnQtYWRtaW4iLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiNDc0ODBmOGM5ZmE5IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMWI5MGQ3NDZjMGYzIiwiZTJiMWYyYjVkZmZhIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcwIiwiNjYxMGVjYTEwZDVkMCJdLCJ2YWx1ZSI6ImJsTkxWREJGVG5CNFpYbE1RMXBYYVE9PSIsIm91dHB1dCI6ImJsTkxWREJGVG5CNFpYbE1RMXBYYVE9PSJ9XX0=
  .random.ledger-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWFjY291bnQtZWRpdG9yIiwia2V5IjoicGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6ImU4ZTNkZmU1NzQyYyIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjNhMWJhY2ZhMzhmMSIsIjViOWRjMDIwZmNjMSJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MCJdLCJ2YWx1ZSI6ImJVcEVSVzFLYkVFd1VsbEtPSEpCU1E9PSIsIm91dHB1dCI6ImJVcEVSVzFLYkVFd1VsbEtPSEpCU1E9PSJ9XX0=
  .random.ledger-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJhZG1pbi1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiZGFiNDE5YTc1NzYwIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCJlODI2MzYyZDk0NDMiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzAiLCI2NjEwZWNhMTBkNWQwIl0sInZhbHVlIjoiYUdoT1VtODRURkpsVjJZNVZGRkRSVTR5YzIxcWVuQlkiLCJvdXRwdXQiOiJhR2hPVW04NFRGSmxWMlk1VkZGRFJVNHljMjFxZW5CWSJ9XX0=
  .random.ledger-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJhcHAuaW5pIiwicmVzdWx0cyI6W3siaWQiOiIwMTRiNDI5NzRkOTkiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJwYXRoIjoiYjNhODIxNDA3YTllIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiNjJjNWFiYTE0NTM2IiwiNzkwZmU1M2NjMDEzIiwiMDI3NTUzNzIwMzFjIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcwIiwiNjYxMGVjYTEwZDVkMCJdLCJ2YWx1ZSI6ImFrYzFVRGgyWVU1WldtRmFhVE14U1V0NU1qZDROM1o2TW5aSlVGSTNWVm89Iiwib3V0cHV0IjoiYWtjMVVEaDJZVTVaV21GYWFUTXhTVXQ1TWpkNE4zWjZNblpKVUZJM1ZWbz0ifSx7ImlkIjoiMTgxOGM4OGY0Njg5IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwicGF0aCI6IjdiNDQzYjRmNDIwMyIsImxhYmVsIjoic2VjcmV0IiwicGxhY2VzIjpbIjEzNmJhZDcyMDkwNSIsIjlhNDAzZjdhNjNmMSIsIjFlYTY5NzIxNDU0ZCJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MSIsIjY2MTBlY2ExMGQ1ZDEiXSwidmFsdWUiOiJNMFk1YlRaRmRYRnBjbk5LUldacmJFeExOVlZZTjNGR1RFdEdUVTVzVXpBPSIsIm91dHB1dCI6Ik0wWTViVFpGZFhGcGNuTktSV1pyYkV4TE5WVllOM0ZHVEV0R1RVNXNVekE9In0seyJpZCI6IjdhNDNhMWJkYTIwZCIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsInBhdGgiOiJiZjY3Y2JiMjU2N2UiLCJsYWJlbCI6InNpZ25pbmdfa2V5IiwicGxhY2VzIjpbImU1NTRiODYwYTc3MyIsImIwOGY0NDBkNzRhNyIsImU2ZDcxNGVjMjUyNSJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MiIsIjY2MTBlY2ExMGQ1ZDIiXSwidmFsdWUiOiJOWHBRUW00MU1XUk1RelZ0WlZVeFVrNDNNbTlHTkhsdlYyOHhiRU5ZUzJnPSIsIm91dHB1dCI6Ik0yRTFOalJoTWpCaE5EZ3dOakUwTkdRNVpXSXhPR0k1Wm1KaU5EWm1PV0ZsWkRneU9HUTFOZz09In1dfQ==
  .random.ledger-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJjYWNoZS1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiNzM4NTg3MTk1MTlhIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjZhZmY1OWExMDk3MiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MCIsIjY2MTBlY2ExMGQ1ZDAiXSwidmFsdWUiOiJkRzlxY0UxdVQxVmFkbTlKTkVJMWRtbEVNbWM9Iiwib3V0cHV0IjoiZEc5cWNFMXVUMVZhZG05Sk5FSTFkbWxFTW1jPSJ9XX0=
  .random.ledger-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJjYWNoZS11cmwiLCJyZXN1bHRzIjpbeyJpZCI6IjczODU4NzE5NTE5YSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwicGF0aCI6ImQ1YjIzODE3OGVjNSIsImxhYmVsIjoiLy8iLCJwbGFjZXMiOlsiY2VjN2QwMTFjMTkyIiwiMTg2NGU0NDlhOTQ3IiwiMWMxMDAyZWU4OWE4Il0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcwIiwiNjYxMGVjYTEwZDVkMCJdLCJ2YWx1ZSI6ImRHOXFjRTF1VDFWYWRtOUpORUkxZG1sRU1tYz0iLCJvdXRwdXQiOiJkRzlxY0UxdVQxVmFkbTlKTkVJMWRtbEVNbWM9In1dfQ==
  .random.ledger-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJlbmNyeXB0aW9uLWtleSIsInJlc3VsdHMiOlt7ImlkIjoiNGYzMjE5MThlNjY4IiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNmJlZWRlNjgwMTYiLCJjM2JlZjNkMWVjZDMiLCJjZGE1N2RmM2JiNzgiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzAiLCI2NjEwZWNhMTBkNWQwIl0sInZhbHVlIjoiUzNRMlNIcDJZemd4Tm1sdGFUTlBNVWQyYzFScVFYSllSbEp0VVdrM05YZEtiRmRXZEZCbGRETTJiejA9Iiwib3V0cHV0IjoiS3Q2SHp2YzgxNmltaTNPMUd2c1RqQXJYRlJtUWk3NXdKbFdWdFBldDM2bz0ifV19
  .random.ledger-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJoYXNoZWQta2V5IiwicmVzdWx0cyI6W3siaWQiOiI4MDQ3ZmMwNDk1ODEiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjM5MDJjNTJmN2QwOCIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MCIsIjY2MTBlY2ExMGQ1ZDAiXSwidmFsdWUiOiJielpSVVU5RVVHSnJTMWxLVVRKU01YSmFNRXhuVnpGMFNEbEljRTFGTVdnPSIsIm91dHB1dCI6Ik9XSmpOakJtWkdWa09HWTRNR1l4WldZMk1UazBPRGN5TnpobU0yUXpaRFF3TlROa016azBObUZpWm1JMU9XUmtNVGt3WTJRelpqWTJNVFJrTXpObVl3PT0ifV19
  .random.ledger-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJpbnN0YW5jZS1pZCIsInJlc3VsdHMiOlt7ImlkIjoiNzE0MDg5NGIxMmY4IiwiZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNWU2YzhiNWNhNjAiLCJlZjczMThlN2QyMjgiLCIwZTE5OGFjMTFiMTgiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzAiLCI2NjEwZWNhMTBkNWQwIl0sInZhbHVlIjoiWkdZNVptUmpPVEV0TVRNM01DMDBZV1V3TFRreU5tRXRNVGRsTmpVNVpUZGxZVEV6Iiwib3V0cHV0IjoiWkdZNVptUmpPVEV0TVRNM01DMDBZV1V3TFRreU5tRXRNVGRsTmpVNVpUZGxZVEV6In1dfQ==
  .random.ledger-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJzYWx0IiwicmVzdWx0cyI6W3siaWQiOiJhMjRkMDFhZDllMDEiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjYmQ4ZTIxOWJlNTgiLCI3YWY2MGMxYzk2Y2MiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzAiLCI2NjEwZWNhMTBkNWQwIl0sInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifSx7ImlkIjoiZTVkMzRjY2ZlYzNmIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjNjZjRjYjExZjQ4IiwiNjRhY2Y2ZDBhN2RmIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcxIiwiNjYxMGVjYTEwZDVkMSJdLCJ2YWx1ZSI6Ik13PT0iLCJvdXRwdXQiOiJPVE0yWmpCaFpHRTRNemxpIn0seyJpZCI6IjJiNmMxM2QxYzE3NyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1YmI4YmNmYTNlZSIsIjI1NzgzMWVjYmJiNiJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MiIsIjY2MTBlY2ExMGQ1ZDIiXSwidmFsdWUiOiJOZz09Iiwib3V0cHV0IjoiT1RNMlpqQmhaR0U0TXpsaSJ9LHsiaWQiOiI4YTg0Nzg1NmIyYzAiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJmMDY4NTMxYmE4ZDEiLCJmZmJhYzJiOGFjZGYiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzMiLCI2NjEwZWNhMTBkNWQzIl0sInZhbHVlIjoiTVRVPSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifSx7ImlkIjoiYWNjNjdkOTNhOTZkIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMTkzNjBiY2MxNWYxIiwiOGQ3MWRhOWZiYWRlIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTc0IiwiNjYxMGVjYTEwZDVkNCJdLCJ2YWx1ZSI6Ik1BPT0iLCJvdXRwdXQiOiJPVE0yWmpCaFpHRTRNemxpIn0seyJpZCI6ImUxYjViMzA0ODExMCIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImIxNmZmZDAzY2Q2MyIsIjkyNTFlY2UwMzdkMSJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3NSIsIjY2MTBlY2ExMGQ1ZDUiXSwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiT1RNMlpqQmhaR0U0TXpsaSJ9LHsiaWQiOiJlZDM4NDBhMTQ5ZTUiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIzYzM0MTk2YWVmMmMiLCI5OWFlNTA5OWU4MmYiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzYiLCI2NjEwZWNhMTBkNWQ2Il0sInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifSx7ImlkIjoiYzQyMzQyMGJiZjBkIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZWU5ZGNkYWQ1ZTliIiwiODFjMzcyOWY4ODczIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTc3IiwiNjYxMGVjYTEwZDVkNyJdLCJ2YWx1ZSI6Ik1UQT0iLCJvdXRwdXQiOiJPVE0yWmpCaFpHRTRNemxpIn0seyJpZCI6IjkzNWEwNTc0NjM3MyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjJiZjI1ZDE4YWMzMiIsIjRhOTk0MDNiYTVlOSJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3OCIsIjY2MTBlY2ExMGQ1ZDgiXSwidmFsdWUiOiJPQT09Iiwib3V0cHV0IjoiT1RNMlpqQmhaR0U0TXpsaSJ9LHsiaWQiOiJjMzliNDhkM2Y0ODMiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlNjI5M2E4ZjE3NTYiLCJiZDIxOTVmY2YzNTEiXSwicmV2aXNpb25zIjpbImQ2MmU4MmFhYTcxNzkiLCI2NjEwZWNhMTBkNWQ5Il0sInZhbHVlIjoiTXc9PSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifSx7ImlkIjoiNGZlNmIzODEzYWIzIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYTNiZmIxNTQzMTQ3IiwiZjNhYjViYTlkMzEyIl0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcxMCIsIjY2MTBlY2ExMGQ1ZDEwIl0sInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifSx7ImlkIjoiOGFmYTM3OTI2OGI5IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDc0OGU1N2UzZWJmIiwiZjY3ZGZkZmEzZjQ1Il0sInJldmlzaW9ucyI6WyJkNjJlODJhYWE3MTcxMSIsIjY2MTBlY2ExMGQ1ZDExIl0sInZhbHVlIjoiTVRFPSIsIm91dHB1dCI6Ik9UTTJaakJoWkdFNE16bGkifV19
  .random.ledger-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJzbXRwLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiIwMTI4Mjc1ODRhMWUiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZDYyZTgyYWFhNzE3MCIsIjY2MTBlY2ExMGQ1ZDAiXSwidmFsdWUiOiJaMmhCTXpCeWNtczJOMjVuUjJFemJsb3dSbmt4WW5CQyIsIm91dHB1dCI6IloyaEJNekJ5Y21zMk4yNW5SMkV6Ymxvd1Jua3hZbkJDIn1dfQ==
  pepper: NWI2Zjg5MDc0NWNiOTVhODNlYjk0N2RkODk2MzBjYjQ1OTI0MDUzNjY1Y2EzZWY4YjYxN2U5MGY4ZDhhNGVkZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:31:10Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-generated
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "1014"
  uid: ca2e1d5c-770d-4d26-8658-40dada172526
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0yPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:31:08Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-values-inwcxek3t2
  namespace: testrecordrelease-keptdata-2
  resourceVersion: "940"
  uid: d790a9e8-6c96-4e60-934b-6dcc317abe23
type: Opaque
