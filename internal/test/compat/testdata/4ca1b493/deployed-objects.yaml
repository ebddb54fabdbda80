---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: L9MLznOPhYyz0VJbsjkHrQhyPGyaDyJAoy-1K42l_oU.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-032404059f621e11221a01bac82ae01f-c411d8bb3de0439c-01
  creationTimestamp: "2027-01-02T19:36:51Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: drafts
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "947"
  uid: d303fc4d-8964-40e8-9369-27a66b099deb
spec:
  chart:
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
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
    name: zaentrum-addon-drafts-values-7gy3uxsvi4
    targetPath: token
    valuesKey: token
status:
  components:
  - desired: 1
    kind: Deployment
    name: drafts
    ready: 1
    restartDowntime: true
  conditions:
  - lastTransitionTime: "2027-01-02T19:36:51Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T19:37:36Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:36:54Z"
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
      digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T19:36:59Z"
    ready: true
    renderVersion: 2
    revision: 2
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - drafts-staff
    sources:
    - digest: 6f5aa12f838578f2
      kind: Secret
      name: zaentrum-addon-drafts-values-7gy3uxsvi4
    values:
      accounts: admin
      host: books.example.org
      image:
        tag: 29.0.0
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-7gy3uxsvi4
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:c885b04d4f0db1855b55216e965b10599858ce32d35ac6f3f3a73ee64f505438
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T19:36:54Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      access: SignedIn
      mode: Isolated
    sources:
    - digest: 6f5aa12f838578f2
      kind: Secret
      name: zaentrum-addon-drafts-values-7gy3uxsvi4
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-drafts-values-7gy3uxsvi4
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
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
        zaentrum.io/primary: drafts
      description: Draws keys in the ways that public charts do. The records name
        positions in its templates, so do not edit them.
      digest: sha256:cd77015b66c374985b00d78ccdfebf547f1453f220ddfec13336086c4737a309
      name: ledger
      requested:
        ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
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
      url: http://drafts.apps.localhost:22756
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
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/drafts/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - drafts-staff
    url: http://drafts.apps.localhost:22756
  valuesSecrets:
  - createdAt: "2027-01-02T19:36:51Z"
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
  - createdAt: "2027-01-02T19:36:51Z"
    keys:
    - token
    name: zaentrum-addon-drafts-values-7gy3uxsvi4
  volumeClaims:
  - drafts
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: z3VKRqjjuml09rIfVRGjuvEeaioL0ENr18aHpAJV5mM.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-5d918004193922a0f2fc3e1beaa43fba-3a691e699ba5585a-01
  creationTimestamp: "2027-01-02T19:37:06Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "868"
  uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
spec:
  chart:
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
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
    name: zaentrum-addon-feeds-values-o4dknhk5lu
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
  - lastTransitionTime: "2027-01-02T19:37:11Z"
    message: 7 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T19:37:29Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:37:20Z"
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
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T19:37:28Z"
    ready: true
    renderVersion: 2
    revision: 2
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - feeds-staff
    sources:
    - digest: c32b6535ba8bb650
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: e0b9123d72ae098f
      kind: Secret
      name: zaentrum-addon-feeds-values-o4dknhk5lu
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
      name: zaentrum-addon-feeds-values-o4dknhk5lu
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:6a7b0eb16f1c0c0ffea1fb80c63c52af46db5b22dfd7e4c568382cfa3a574ea8
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T19:37:20Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      access: SignedIn
      mode: Isolated
    sources:
    - digest: c32b6535ba8bb650
      kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
    - digest: e0b9123d72ae098f
      kind: Secret
      name: zaentrum-addon-feeds-values-o4dknhk5lu
    values:
      tls: true
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-feeds-bind.postgres.feeds
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-feeds-values-o4dknhk5lu
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:5e60a1c10938aacf27e1a1b59fe8db40b977a7a0d22b4aeeb185981751a67460
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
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
        ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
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
      url: http://feeds.apps.localhost:22756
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
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/feeds/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - feeds-staff
    url: http://feeds.apps.localhost:22756
  valuesSecrets:
  - createdAt: "2027-01-02T19:37:06Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-feeds-bind.postgres.feeds
  - createdAt: "2027-01-02T19:37:06Z"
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
  - createdAt: "2027-01-02T19:37:06Z"
    keys:
    - token
    name: zaentrum-addon-feeds-values-o4dknhk5lu
  volumeClaims:
  - feeds
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/request: 7mR_3DkZmWyVdbNTXp5TobFF9oizrLgLxDMx7sbgicg.4
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-add118184121d7edba0d188feecf7117-235c9b12c73a3f3d-01
  creationTimestamp: "2027-01-02T19:36:36Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "600"
  uid: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5
spec:
  chart:
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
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
    name: zaentrum-addon-ledger-values-h3isc5yxza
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
  - lastTransitionTime: "2027-01-02T19:36:38Z"
    message: 6 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T19:36:48Z"
    message: 1 of 1 components are ready
    observedGeneration: 4
    reason: AllReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:36:42Z"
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
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
      version: 1.1.0
    chartName: ledger
    chartVersion: 1.1.0
    generation: 4
    installedAt: "2027-01-02T19:36:47Z"
    ready: true
    renderVersion: 2
    revision: 2
    route:
      access: Roles
      mode: Isolated
      publicPaths:
      - /health
      roles:
      - ledger-staff
    sources:
    - digest: fb3ab2f306cbedf5
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 6667309c4f92abd0
      kind: Secret
      name: zaentrum-addon-ledger-values-h3isc5yxza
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
      name: zaentrum-addon-ledger-values-h3isc5yxza
      targetPath: token
      valuesKey: token
  - appImage: registry.invalid/ledger:28.4.0
    changedBy: admin
    chart:
      digest: sha256:f2b34a165e882f1151250cbdd4b6e72d444e8d3afc2d71f3c02385d40381785f
      ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T19:36:42Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      access: SignedIn
      mode: Isolated
    sources:
    - digest: fb3ab2f306cbedf5
      kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
    - digest: 6667309c4f92abd0
      kind: Secret
      name: zaentrum-addon-ledger-values-h3isc5yxza
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-ledger-bind.postgres.ledger
      targetPath: database
      valuesKey: uri
    - kind: Secret
      name: zaentrum-addon-ledger-values-h3isc5yxza
      targetPath: token
      valuesKey: token
  lastAppliedChart:
    digest: sha256:0591f66e2ed74b8f5e36dc75d49ec9e75a97afca4ed97e0d14918591fa436185
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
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
        ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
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
      url: http://ledger.apps.localhost:22756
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
    ref: oci://127.0.0.1:45251/testrecordrelease-keptdata-1/charts/testrecordrelease-keptdata-1/ledger/ledger
    version: 1.1.0
  route:
    access: Roles
    mode: Isolated
    publicPaths:
    - /health
    roles:
    - ledger-staff
    url: http://ledger.apps.localhost:22756
  valuesSecrets:
  - createdAt: "2027-01-02T19:36:36Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-ledger-bind.postgres.ledger
  - createdAt: "2027-01-02T19:36:37Z"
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
  - createdAt: "2027-01-02T19:36:36Z"
    keys:
    - token
    name: zaentrum-addon-ledger-values-h3isc5yxza
  volumeClaims:
  - ledger
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "4"
    zaentrum.io/applied: 034affeec675f3d0208bd6eb2d9ddd5807937008c67aea95595502e503a34012
  creationTimestamp: "2027-01-02T19:36:54Z"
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
    uid: d303fc4d-8964-40e8-9369-27a66b099deb
  resourceVersion: "945"
  uid: 4843af73-6608-44cf-a9e5-8144614961bf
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
        checksum/keys: bbdd90d8fba8543daa777443954e35652ac55b5013d05d5dec819d5a1dbe66eb
        zaentrum.io/values-checksum: 92573b2683c346de83532715c36164754a760fa9d679dff11a2f66763113161f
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
  - lastTransitionTime: "2027-01-02T19:37:36Z"
    lastUpdateTime: "2027-01-02T19:37:36Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T19:36:54Z"
    lastUpdateTime: "2027-01-02T19:37:36Z"
    message: ReplicaSet "drafts-7c85f6cff" has successfully progressed.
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
    zaentrum.io/applied: 726c28e372bf897744981534b3524e206d3c3ecddfa419b4833bc49bba81aec6
  creationTimestamp: "2027-01-02T19:37:19Z"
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
    uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
  resourceVersion: "865"
  uid: f8e470b3-5bc4-4f34-96cc-410175933d68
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
        checksum/keys: 587d295d70b202de222b7f68ef090af4c9fbf53c62505b64ca006e39ab06066c
        zaentrum.io/values-checksum: de12193446ea963e4d81d238b573b96e81a9412bc12b262c0571fa53db19f006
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
  - lastTransitionTime: "2027-01-02T19:37:20Z"
    lastUpdateTime: "2027-01-02T19:37:20Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T19:37:20Z"
    lastUpdateTime: "2027-01-02T19:37:28Z"
    message: ReplicaSet "feeds-864fbc5fb4" has successfully progressed.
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
    zaentrum.io/applied: 8100dafc19d95a5fe208f21e0104201ca75d74fb46669b32957601fee5ecae65
  creationTimestamp: "2027-01-02T19:36:41Z"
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
    uid: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5
  resourceVersion: "598"
  uid: b05955a3-acc3-4a2d-99f2-3934b72bfdea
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
        checksum/keys: 4a2d54cb4fe9438c2fc7a65e68b0e566c3d294db550862b64686f609a1e9406e
        zaentrum.io/values-checksum: 1574918a509b54d4bcde40b8417359ebd8947912247dfcda8c4cbec225b950fb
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
  - lastTransitionTime: "2027-01-02T19:36:48Z"
    lastUpdateTime: "2027-01-02T19:36:48Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T19:36:41Z"
    lastUpdateTime: "2027-01-02T19:36:48Z"
    message: ReplicaSet "ledger-596f99f97d" has successfully progressed.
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
    zaentrum.io/applied: 771b840fb1dc9de253334b935083a21c5e1685f6b43aa988f42022042cd00c02
    zaentrum.io/owner: d303fc4d-8964-40e8-9369-27a66b099deb/drafts
  creationTimestamp: "2027-01-02T19:36:54Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: drafts
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: drafts
  name: drafts
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "643"
  uid: 5ef44f5e-760f-4938-8f2c-76cc1a8fb3ff
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-5ef44f5e-760f-4938-8f2c-76cc1a8fb3ff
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
    zaentrum.io/applied: 6a8ffecc3bfd3a5c01c650b828e08066df85218248613d7e7f873d645a3e2d27
    zaentrum.io/owner: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc/feeds
  creationTimestamp: "2027-01-02T19:37:19Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: feeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: feeds
  name: feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "792"
  uid: b5862f52-3f23-491c-8ce0-d194402de0d2
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-b5862f52-3f23-491c-8ce0-d194402de0d2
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
    zaentrum.io/applied: 27879d1be9ad21287911468634d3ef9a78a8261b614d01afddbc637fce101143
    zaentrum.io/owner: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5/ledger
  creationTimestamp: "2027-01-02T19:36:41Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "525"
  uid: 83879acc-da75-491b-8e65-6e69d09544ae
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-83879acc-da75-491b-8e65-6e69d09544ae
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T19:36:59Z","addonUID":"d303fc4d-8964-40e8-9369-27a66b099deb","route":{"mode":"Isolated","access":"Roles","roles":["drafts-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"valuesFrom":[{"kind":"Secret","name":"zaentrum-addon-drafts-values-7gy3uxsvi4","valuesKey":"token","targetPath":"token"}]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T19:36:54Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-record.drafts
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "684"
  uid: 8cdb890b-d22d-411b-9eeb-a24d15fd2623
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T19:37:28Z","addonUID":"65f98e7b-66ca-48c8-b231-41dc1b7de9fc","route":{"mode":"Isolated","access":"Roles","roles":["feeds-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"},"tls":true},"valuesFrom":[{"kind":"Secret","name":"zaentrum-addon-feeds-bind.postgres.feeds","valuesKey":"uri","targetPath":"database"},{"kind":"Secret","name":"zaentrum-addon-feeds-values-o4dknhk5lu","valuesKey":"token","targetPath":"token"}]},"services":["postgres/feeds"]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T19:37:19Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-record.feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "845"
  uid: 33e444bf-cfc7-4eaa-a790-ab618c0d7de4
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-02T19:36:47Z","addonUID":"0282c5dc-0174-4fe9-a3d0-676ef84f46e5","route":{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]},"revision":{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"valuesFrom":[{"kind":"Secret","name":"zaentrum-addon-ledger-bind.postgres.ledger","valuesKey":"uri","targetPath":"database"},{"kind":"Secret","name":"zaentrum-addon-ledger-values-h3isc5yxza","valuesKey":"token","targetPath":"token"}]},"services":["postgres/ledger"]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-02T19:36:41Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-record.ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "571"
  uid: b3eaf846-6b61-467c-8bef-c50059ee7bc7
---
apiVersion: v1
data:
  password: aFp5RW5SbzZhSE1JOEZ6Qw==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: b1c59e715d2021bd38c233fe0a4223ae2b12e90c10537d439c7184246f462c6a
  creationTimestamp: "2027-01-02T19:36:54Z"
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
    uid: d303fc4d-8964-40e8-9369-27a66b099deb
  resourceVersion: "630"
  uid: 9ff2fe47-d0a8-4047-8efe-a2b2aa757d50
type: Opaque
---
apiVersion: v1
data:
  pepper: NTllNmY2ZjFhYjVmZWRlZGUxZWM4NzMyYzljMWYzN2U0NjNkZTFmNWY0OGFhMzE5NjIzYTA4ODViMjZkYmQ1YQ==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: c34911b0e68afc62a92fd443f138d15a920dfc26225c9c396c20ec74d6316fb0
  creationTimestamp: "2027-01-02T19:36:54Z"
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
    uid: d303fc4d-8964-40e8-9369-27a66b099deb
  resourceVersion: "632"
  uid: c00b8a04-993e-460c-91ef-0e3a535e0552
type: Opaque
---
apiVersion: v1
data:
  admin-password: OUtjdDlnS254SWt4R1NlaUMxeG1RSXly
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBuVE9va3JlNVJ1YW9pZTNGemNDazlvRlhXM3NxU0hSRQpbb2F1dGhdCnNlY3JldCA9IDQwdkNpRkN6NzNCaU00RTF5Z2Radnk0ZGlzb0VBYm15CnNpZ25pbmdfa2V5ID0gM2Y4YjU1OGE2ZTUxYWQyMjExMzQ0YjY2YWJhNDhkNTEwNmVkMTgzMQo=
  cache-password: dldrdHNDZEhrZ29nMDg1dnZ4bTQ=
  cache-url: cmVkaXM6Ly86dldrdHNDZEhrZ29nMDg1dnZ4bTRAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: c+dIr4IR77yDlG6HaW8Vycve/RcsclM8ZQ1Y70mZlKA=
  hashed-key: NmYzZDFiM2FjM2E1ZjBjMGQ0MGY2YWI0MTEwZTQ0MzFhZDhlNGRjMWNmZDMxNmY1MDU3MTVlMzg1MTM0YzUxMg==
  instance-id: M2U0MTRkYWYtYjMwZS00MzQzLTg4NmEtNGQ5YWZlZDFmYTYx
  salt: NzZhY2VmZGViYmNj
  smtp-password: OW13U1FaNXd1VTRSb0hSakpGdVl2ZGpj
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 5b2ba1666503f8bc44f675db38284ae9424608b1dfd9d58f7621af450c42670e
  creationTimestamp: "2027-01-02T19:36:54Z"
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
    uid: d303fc4d-8964-40e8-9369-27a66b099deb
  resourceVersion: "680"
  uid: d8112cb3-25a0-4c2b-8030-1b973b953b4a
type: Opaque
---
apiVersion: v1
data:
  password: UWVCUW1ZVklCS2ZiSFNVMg==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 214f80dec55181f118fbfbd2fdfa9257ea59a7c8c7b8583998ca3acb1884ded8
  creationTimestamp: "2027-01-02T19:37:19Z"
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
    uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
  resourceVersion: "774"
  uid: 12d5f15f-8644-41f0-bdb9-7978d35d4b0d
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDpTUVc2RTZJUDdYSFhRQ1NPUkFKQlJTQlM2MkBmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xLnN2Yzo1NDMyL2FwcA==
  pepper: NjEzODRkODBkYTVlYThjNmViM2NmMjFkNWI1MmJiODYzNzY4MmNhNzNhMDVkY2ZkYWI1YjU3NThhMzRhYTk0NQ==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: b2618e447ed5a1862d3679de8246dad812cbc81a11cfb0fa47e62861c06ba907
  creationTimestamp: "2027-01-02T19:37:19Z"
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
    uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
  resourceVersion: "776"
  uid: ed9c05f9-5854-45e9-8903-3115943d98a8
type: Opaque
---
apiVersion: v1
data:
  admin-password: VlVEOEFKMmtUR1RiY3JxQ095eWxTQjRh
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSBQN05TcnRSU3o5cEc4eTlrN1JCUEdDVnRTYzh4VzRZagpbb2F1dGhdCnNlY3JldCA9IElxb0tRN1J6WnRucWxCaFBURHA4SXlMeGpnbks2SE1yCnNpZ25pbmdfa2V5ID0gZjAyODk4YmY2Y2VjYjhiZWI0NTk1MWY5MzZmMGMzYjdlZmVjMzQxMAo=
  cache-password: dmUxc25ic0hoRDhlcFF4TUJGNDQ=
  cache-url: cmVkaXM6Ly86dmUxc25ic0hoRDhlcFF4TUJGNDRAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: l/fWiga/R9Z+pAvAPKQKey/3at7RwVdHM4ghnT3e5uA=
  hashed-key: NjA3MGMwZDU1ZWY4ODFiMTM3ZWNhMzg1NTI2ZmIzOGUxNWVhZDgzYjZmNDI3YTFhMTc5YWJlYWM3ZTkwMmNjNg==
  instance-id: NjFlMWQzOGItOWVjOC00MGRkLTk0ZTctNTgwZGNiYTA5Mzli
  salt: Y2Y1OTU3NDYwODc0
  smtp-password: Y0p6OHZpMmR5bTd2ZzJmVzJWdkxqclh5
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 7ab996184cdb4ab83d3fe7e0db0cb7db91bafeaff77e48d8b241f22e390b30f4
  creationTimestamp: "2027-01-02T19:37:19Z"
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
    uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
  resourceVersion: "832"
  uid: 711a5fb4-e763-4de8-a610-7b9932544fae
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURFekNDQWZ1Z0F3SUJBZ0lRTk05OGNZejBCOGI5OGQ4ZEh6c1lGakFOQmdrcWhraUc5dzBCQVFzRkFEQVUKTVJJd0VBWURWUVFERXdsc1pXUm5aWEl0WTJFd0hoY05NamN3TVRBeU1Ua3pOekUzV2hjTk16WXhNak13TVRregpOekUzV2pBVU1SSXdFQVlEVlFRREV3bHNaV1JuWlhJdFkyRXdnZ0VpTUEwR0NTcUdTSWIzRFFFQkFRVUFBNElCCkR3QXdnZ0VLQW9JQkFRQzNDODQ3M29NaFdRSG9CRUtsbjRxVmJsK21qdzI3WUN1UVp4WHhFSDA4WllsOW9wd1IKSW5RckJhY0NrWlVVbTB2VUpoQjc5ZWtycGs0Y2laQWNnV2l6NkZGQlQ2a2loTzhvZUIwTDZyc2F0ejUxL0ltYQo4UFZ5dHFuVjFaMGVlR3BqYk5RWHBrME81TTY5RS84aFNPbEYrOGFZMGtManQzdlJSUDFUaXdJVkplM091RXdDClVzbHRvZ00xRWZIL2dFSk55bzVzVXFUTHkzcTZ4V1VFNWpVVGNvc0hhL3dRa1NaaE5EdkJGNEE2akdBSlVJb3kKZE1GdGd0NmcyeGhsTFdwN0NzeDd0ZStGTUhYMVhWbXp1ZDFyZFBuN0xPMHZHamFVL3NJWWdUUm5BWU8xbDZEWApyVmI1Zi9wTmhOeVhNUjduc3VyQmoxOEN5WFRrckYveGtGTDFBZ01CQUFHallUQmZNQTRHQTFVZER3RUIvd1FFCkF3SUNwREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQVFZSUt3WUJCUVVIQXdJd0R3WURWUjBUQVFIL0JBVXcKQXdFQi96QWRCZ05WSFE0RUZnUVViVjM4RllHejA4N3Vvc2kzTnc2a0E1V3BtZW93RFFZSktvWklodmNOQVFFTApCUUFEZ2dFQkFFVGJqTUpZZnE4SHUrVnZvbWQ5SnY0d3NOR2xpKzh3Z1g3SjQ5cUo4UGlLZFI4T0Vmdk9ZUTUyCmhlMmhmVkhJME1xdUNBdTUrZk13YmMrb0kwM0loNk8wczBOdTNJdlVGZ2sraGM5enBtN014K29PQnVJSjdNcXcKVVh3ZStBN2M5elh0NTNWeWt5TW04MlB0d3lrWVdVU3BzdWJHWitJblJ2RVNHUzlabzZJR0VFRm4yT01KcGFuWgpSd1E2MW1BVHNxUksvMG01WXlpdENmRVZlVkx1TDVKM2hNdWhoeUx1YWxhWkxvQzM2VzgwTDhRNkZhcTJSTEExCnFZS3pxQzJzcTJRUTlqT21rZUVueldmdXM0VHU5QXlTejZKbE1uT21VTVpCVDVDejUzUU5TV0pJazZWdWNneHIKOXRRUWtlRmZ4VnlGcDJMK2VBZ2Jwa2dWSEtzWllXMD0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
  htpasswd: bWV0cmljczokMmEkMTAkMFNtTkN4TjB4cUtORjE4OENoMHloT2tDa2JJYklMdnVxcmZmVjN4SWJGVVJLbEwzYm5uTUs=
  metrics-password: eXhrS08zcUdxRnZjNG5XSg==
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURPVENDQWlHZ0F3SUJBZ0lSQU5WWmk4QTQrbXVFQjB4NnFWVjZOUWt3RFFZSktvWklodmNOQVFFTEJRQXcKRkRFU01CQUdBMVVFQXhNSmJHVmtaMlZ5TFdOaE1CNFhEVEkzTURFd01qRTVNemN5TmxvWERUTTJNVEl6TURFNQpNemN5Tmxvd0hERWFNQmdHQTFVRUF4TVJZbTl2YTNNdVpYaGhiWEJzWlM1dmNtY3dnZ0VpTUEwR0NTcUdTSWIzCkRRRUJBUVVBQTRJQkR3QXdnZ0VLQW9JQkFRQ216NUhkVGxvMUhTWnE3MlY1bUoxaHB6cTRYQ1N1WlBZYUVrTTcKKzlZT1MzbTgzNEJwSzJ1bDVKOTFDUC9paEQ3SEdaTU1jLzRRc0J6L2pucDhlek9xMzBRK3l5NVlXWm5odXlJRwpadXRkL3hzTENrSXFod05KTHhQYjArd3dxd09XcXltdjFvVWZYZTNlRkdydFJOSFhiUjVjdndMKy9SK0tOK1RjCjczQ0kxQ1hlZTk3WGdTOVZvbGM3Z3NUQTd1bWNUSnNpRnBBbWM5NG5DNFhZR2VZcEJ4QUM3eWxLSnhiWXNHcTAKRXI4bnI5Y0FKU3JyTS9xdjBBekhZVTFEMHBDbk1HaEFoVUJrRyt2a0ZXUTcrVzdVTkFnUUxhSmI5VjRIWUV2aQpycGhzR3EzWjBkOFhQZUd5ZzY4T2NIeDRWZWRwdzFlTjUwS3BXNjBGZHJ2VlltQWxBZ01CQUFHamZqQjhNQTRHCkExVWREd0VCL3dRRUF3SUZvREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQVFZSUt3WUJCUVVIQXdJd0RBWUQKVlIwVEFRSC9CQUl3QURBZkJnTlZIU01FR0RBV2dCUnRYZndWZ2JQVHp1Nml5TGMzRHFRRGxhbVo2akFjQmdOVgpIUkVFRlRBVGdoRmliMjlyY3k1bGVHRnRjR3hsTG05eVp6QU5CZ2txaGtpRzl3MEJBUXNGQUFPQ0FRRUFWdW1lCm9aMWxsNXRrZVhtSXoyY25zVk1SMm1lOER4UUxmeTBJM1hYOUJhb0RlOCtWcG45NC9zOVI3ZTJwU3dIbkQ2aUUKakJ6eVVhejcrcThIQzYrMXRaakFGa2F1bVVkZEFtaldzVDFRWE0rRjNtdG5nOFlpd25hdVhoTzZpSjVtOGRSUwpnYkpRc0NGa1BNSWVvV2xZNy8yeTc0OHN5S3VTemFkRGx1OTM2WE9Tb2JDQnNtUHJGSFNuUnBYVjFXMUMwS2xlCnZzUU1LMVMrbitPK2lvNFFSd2ZGRzVzeDdZYldIZ2xsQ2tHV0Y4MnZBRmRzbndZTzFZL3BYRlZMOFp2V2gwbVMKK0xGSVd4QkIyRnVCMndtUllVRmhXMmdyOWlxNkt5QlRpRDkxdXlEUXZwZU56eVlYbGpwN2VhNWtuVjJyOEF6SApUeS9sQUsrVjI2WDB0UkJ1Wmc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
  tls.key: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpNSUlFcEFJQkFBS0NBUUVBcHMrUjNVNWFOUjBtYXU5bGVaaWRZYWM2dUZ3a3JtVDJHaEpETy92V0RrdDV2TitBCmFTdHJwZVNmZFFqLzRvUSt4eG1UREhQK0VMQWMvNDU2ZkhzenF0OUVQc3N1V0ZtWjRic2lCbWJyWGY4YkN3cEMKS29jRFNTOFQyOVBzTUtzRGxxc3ByOWFGSDEzdDNoUnE3VVRSMTIwZVhMOEMvdjBmaWpmazNPOXdpTlFsM252ZQoxNEV2VmFKWE80TEV3TzdwbkV5YkloYVFKblBlSnd1RjJCbm1LUWNRQXU4cFNpY1cyTEJxdEJLL0o2L1hBQ1VxCjZ6UDZyOUFNeDJGTlE5S1FwekJvUUlWQVpCdnI1QlZrTy9sdTFEUUlFQzJpVy9WZUIyQkw0cTZZYkJxdDJkSGYKRnozaHNvT3ZEbkI4ZUZYbmFjTlhqZWRDcVZ1dEJYYTcxV0pnSlFJREFRQUJBb0lCQUJobDNMWkxPdnR3eDRrMQplWmlXMzFJRXBSeUk4WjZHU3M2V1pEb1dSQUUwUGRxSHNCN3h5RjFydW56aU01YjhjN2dvUCs4KzJlYXo4NUhYClU0ZjRkeDZqYURacy9sclN4Q1NWZTgwRzZaOEdiSHlwWS9NWGF6NGRnaUNSZHdiSlJJMlpmRS9wSnZCbkN4OEQKeW4zb3BtNkZXYjhEK3hxemlCVHR4dTRmb1V5SnlvUWFlVHR5dzFxNG14T1RHcmRnWEMrY0h4aTkySVM4OHFDTApsQS9IdjUvM2hzNG1SWW9seUhZM3p6YUM4bDd4cnE4c29uMDFpK0d5SjQyN1NJbVdmWUVHbkt6MUc0T1pDeWkrClNqUUVNbmdEbWVlRzQxM04rb3RpTTE2YlBsM0dpVGFvMHo5U3NOQmx0YkFZeDdkYnJVZWZIRWhLV3NSMVBwUlMKWUtDalpITUNnWUVBMU9FY3h2UTF6TW9YeW5rU2N1UVFXdXo0S0Irc3lMS05VT3N0WmRaT1hrRXM0UFBlOG5UTwpvQldEYVJDVWpDMjIyanIvbXFqUjBXWTVJWSs5Z2MxcHlhY3haYWtHK3pKT3J0NkZVZG9uZG5iR1lmbWdqbkRBCkRHUUQ1NEJydjZXaDhPV3UxcU1JN2xKUVVTNi9NRU1CQUtkZllpV0JIejdHblpjMFM2cFdQRHNDZ1lFQXlKbVIKVWZwS0VYYUpodXRTaFRVZTRTZ3J2Z1VMbmRxMXljNDNjWm5HdlZCZHVNOFNRSkg3WEVGejRCS2Qxak1CQmRQZAorLy9oemhPWnNJNzJkWWxEZ1ZrQjZuSmdWUjZxSTNTWk9Hc0YvdTNpZDZlUDg1LzNKaVpDUFR5TVBRVCt6cnc4CjhQbDUrS1hud2NOZTRvWm5VMWVRdkVpL1hXcGxIc1dveTByQzd4OENnWUVBdXNVaXRWOXZrRlJDMlU2dUpBVDYKWUh3R0lWWGhCMWk0YWFWY2VEdTFHRGNBaEFFU3V4QkdkT2RMR3pRRDBKVVBGNXFweFd5V1lhelpOUnZpdlc2VwpnT2ppaXZub2VSMmpNUU5rWHZNU3FubjlCZHE0eGlBZ0x2N1UraGlPOEY4R25NODNQWE5mRTVFK2pHdUNMSHFzCjk0RGhTNy94OEpMb09UMS9FVi9LTng4Q2dZQm9sV2ZtVFkrQU8wVElTcmZqS3liR1RLTkJsbS9RQk03eVA4azQKT093Y2wySEZrRy83cWlCYW9PVkExWFBrMFFLZmZ5NGt5K3QxL1ZJTGN2MmJtY3pRQ3crc282VUZ1ODhJWFNuaworQ2RRR2NZUWpCUEkrSVZxSmxneWhQYTRlWG8vWG5TSFRnb0JVTDNiajNoUXNiSDlDWkkwRjlsdFlxTUZ3QmVZCnBZbXNFUUtCZ1FDek04MnJ1WUdWTmJjUDBkOHpsNEZIQ3UyMEVIblhTMjhyTU9YRUtTNzhjanNwREVubjMvaXoKd3d2SDYwNHRFZ21tWTRrNXhCQjBibW5WUG90TktDUkxRY3VhY01CbGdUdEFCNHVoVm10S2FIeTlpRkV6VDg0cQpNUzJpUVE1aExIZzhXM214anNuazhLTlpMZG1oSGVSZzFCQk93ek5PS3VhTzRrRWM3KzhGZWc9PQotLS0tLUVORCBSU0EgUFJJVkFURSBLRVktLS0tLQo=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 4d585206fd53785b4de211ecfbc86a1b098a1d7184957c8a77e99cd70c1d6f42
  creationTimestamp: "2027-01-02T19:37:19Z"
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
    uid: 65f98e7b-66ca-48c8-b231-41dc1b7de9fc
  resourceVersion: "833"
  uid: 66ade323-c610-4595-b133-b6db35afc706
type: Opaque
---
apiVersion: v1
data:
  password: RjVnWnJHQ05BNWdmS21jaA==
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 44e48943d12576eb1f396bf9d6bd876a50ff3260ef1854a26475297212183513
  creationTimestamp: "2027-01-02T19:36:41Z"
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
    uid: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5
  resourceVersion: "510"
  uid: e380ad1e-d86f-48df-a356-71627e9dcbf0
type: Opaque
---
apiVersion: v1
data:
  database: cG9zdGdyZXNxbDovL2FwcDo1V1BOREFJUDRRSTZZM0E1WVpQQ1RJUkdXNUBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM6NTQzMi9hcHA=
  pepper: NmEzMjIwNmJkN2QwMDRkMDJhNDQ0ODU4ZjYyMTBjMDMzMTJkZDNlZmQxZDg3OGY0OTcwYTM1MmY0ZTlkZmM1Nw==
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 274f78b3ec66791278845900bbbf4449e568734f91adc0e750adf954a4773660
  creationTimestamp: "2027-01-02T19:36:41Z"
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
    uid: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5
  resourceVersion: "512"
  uid: 6e96f5a7-3e41-42fd-b520-ec69ddfa6bce
type: Opaque
---
apiVersion: v1
data:
  admin-password: OW9xT1JrNmR6WWJmcGJGYmRCM0tOZ0tT
  app.ini: W3NlcnZlcl0KaG9zdCA9IGJvb2tzLmV4YW1wbGUub3JnCltzZXNzaW9uXQpzZWNyZXQgPSAxd3c3SEZtMTlIbGwyZkN3b0xnV0hLRVFvUllhME1WaApbb2F1dGhdCnNlY3JldCA9IGRmUGxGaXZNZFhhN3gwS0JlM3Nza09DUDZ2NVpaN05jCnNpZ25pbmdfa2V5ID0gOTMyMTg0ZDgwZThkOWI3OTZhZmY5YTFhOTY1YjBkZmEyZThjYThhNgo=
  cache-password: WG1lTXFIaFdJZGx0dVZNbUMxcWs=
  cache-url: cmVkaXM6Ly86WG1lTXFIaFdJZGx0dVZNbUMxcWtAYm9va3MuZXhhbXBsZS5vcmc6NjM3OQ==
  encryption-key: KLAhWfqC/Z0/9s9hWLQJBruoGYE96g1eQrUQVyIkyYU=
  hashed-key: NTMzYjc3N2NmM2ViMDhjZWYwNDJhNGE1NDU1YzRmYmI3ZDRjZDczYWQ5MmNlNDhhNWIwNWU2OTVmZGVlN2Q2NA==
  instance-id: YTRiZjQ3YTQtMjAyOC00ZTNjLThmNmYtOGFkM2ZkODczYTlh
  salt: OTJjNTE2ZGJjODBl
  smtp-password: bmdjRmVXeVhkcldkTzFGemNlV1Z6RUpn
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 8522e71b5c93f538e9350b2a2d4ec3472b4b418711fa13e13128da1e2a28c869
  creationTimestamp: "2027-01-02T19:36:41Z"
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
    uid: 0282c5dc-0174-4fe9-a3d0-676ef84f46e5
  resourceVersion: "564"
  uid: 215024a8-fdec-4f9b-a8ab-bfd78988f602
type: Opaque
---
apiVersion: v1
data:
  .random.drafts-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWFjY291bnQtYWRtaW4iLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiYWIxMzljODRjYWFhIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMDU5YmE4MjYwNGQ5IiwiZTJiMWYyYjVkZmZhIl0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGEwIiwiYTI5ZGU3ZDE2MzNmMCJdLCJ2YWx1ZSI6ImFGcDVSVzVTYnpaaFNFMUpPRVo2UXc9PSIsIm91dHB1dCI6ImFGcDVSVzVTYnpaaFNFMUpPRVo2UXc9PSJ9XX0=
  .random.drafts-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWFjY291bnQtZWRpdG9yIiwia2V5IjoicGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6IjhjNjViZGI5ZTlmYiIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjBhYzdlZmIxNGRlOCIsIjViOWRjMDIwZmNjMSJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhMCJdLCJ2YWx1ZSI6ImVEUmFWMkp1TjNFMVJISXhVRWRPWlE9PSIsIm91dHB1dCI6ImVEUmFWMkp1TjNFMVJISXhVRWRPWlE9PSJ9XX0=
  .random.drafts-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJhZG1pbi1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiZjhhNmU2ZWRjYjA1IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCJlODI2MzYyZDk0NDMiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTAiLCJhMjlkZTdkMTYzM2YwIl0sInZhbHVlIjoiT1V0amREbG5TMjU0U1d0NFIxTmxhVU14ZUcxUlNYbHkiLCJvdXRwdXQiOiJPVXRqZERsblMyNTRTV3Q0UjFObGFVTXhlRzFSU1hseSJ9XX0=
  .random.drafts-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJhcHAuaW5pIiwicmVzdWx0cyI6W3siaWQiOiI2NTEzYzRmZmZhNWMiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJwYXRoIjoiYjNhODIxNDA3YTllIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiNjJjNWFiYTE0NTM2IiwiOGE1ZjE5ODA4NDZmIiwiMDI3NTUzNzIwMzFjIl0sInJldmlzaW9ucyI6WyJhMjlkZTdkMTYzM2YwIl0sInZhbHVlIjoiYmxSUGIydHlaVFZTZFdGdmFXVXpSbnBqUTJzNWIwWllWek56Y1ZOSVVrVT0iLCJvdXRwdXQiOiJibFJQYjJ0eVpUVlNkV0Z2YVdVelJucGpRMnM1YjBaWVZ6TnpjVk5JVWtVPSJ9LHsiaWQiOiJhYTA2NGNkNTNkZGUiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJwYXRoIjoiN2I0NDNiNGY0MjAzIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiMTM2YmFkNzIwOTA1IiwiMWVmZGQxYWZlZTQ5IiwiMWVhNjk3MjE0NTRkIl0sInJldmlzaW9ucyI6WyJhMjlkZTdkMTYzM2YxIl0sInZhbHVlIjoiTkRCMlEybEdRM28zTTBKcFRUUkZNWGxuWkZwMmVUUmthWE52UlVGaWJYaz0iLCJvdXRwdXQiOiJOREIyUTJsR1EzbzNNMEpwVFRSRk1YbG5aRnAyZVRSa2FYTnZSVUZpYlhrPSJ9LHsiaWQiOiJiMGZhNDk3MjM1MjIiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJwYXRoIjoiYmY2N2NiYjI1NjdlIiwibGFiZWwiOiJzaWduaW5nX2tleSIsInBsYWNlcyI6WyJlNTU0Yjg2MGE3NzMiLCIwYzY3NjBhN2UxYzgiLCJlNmQ3MTRlYzI1MjUiXSwicmV2aXNpb25zIjpbImEyOWRlN2QxNjMzZjIiXSwidmFsdWUiOiJhVFpEUTBObVZrb3dVVzFFT1RoSGVXSkJkVk54WWpaYVFrNUplVlZuYkdNPSIsIm91dHB1dCI6Ik0yWTRZalUxT0dFMlpUVXhZV1F5TWpFeE16UTBZalkyWVdKaE5EaGtOVEV3Tm1Wa01UZ3pNUT09In1dLCJzdWJzdGl0dXRpb25zIjpbeyJyZW5kZXJlZCI6Ik0yVTVNVGRsTldVMFlqRTBPV1ptTW1WbE1tRmpaRGs1TnpFeU9UbGxOemd3WkRoaU1qWTRNdz09IiwiZGVwbG95ZWQiOiJNMlk0WWpVMU9HRTJaVFV4WVdReU1qRXhNelEwWWpZMllXSmhORGhrTlRFd05tVmtNVGd6TVE9PSJ9XX0=
  .random.drafts-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJjYWNoZS1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiMWY4N2NiYTIxMjgxIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjc0OGQzNmRkMjEwMSIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhMCIsImEyOWRlN2QxNjMzZjAiXSwidmFsdWUiOiJkbGRyZEhORFpFaHJaMjluTURnMWRuWjRiVFE9Iiwib3V0cHV0IjoiZGxkcmRITkRaRWhyWjI5bk1EZzFkblo0YlRRPSJ9XX0=
  .random.drafts-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJjYWNoZS11cmwiLCJyZXN1bHRzIjpbeyJpZCI6IjFmODdjYmEyMTI4MSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwicGF0aCI6ImQ1YjIzODE3OGVjNSIsImxhYmVsIjoiLy8iLCJwbGFjZXMiOlsiY2VjN2QwMTFjMTkyIiwiNzg3MTk0NDkwOTY5IiwiMWMxMDAyZWU4OWE4Il0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGEwIiwiYTI5ZGU3ZDE2MzNmMCJdLCJ2YWx1ZSI6ImRsZHJkSE5EWkVocloyOW5NRGcxZG5aNGJUUT0iLCJvdXRwdXQiOiJkbGRyZEhORFpFaHJaMjluTURnMWRuWjRiVFE9In1dfQ==
  .random.drafts-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJlbmNyeXB0aW9uLWtleSIsInJlc3VsdHMiOlt7ImlkIjoiMTRjNmQ1NGY3YjE0IiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNmJlZWRlNjgwMTYiLCJlZTcyOGFhODQ0YzciLCI4ZTg2NWI5ZDQwZTciXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTAiXSwidmFsdWUiOiJZeXRrU1hJMFNWSTNOM2xFYkVjMlNHRlhPRlo1WTNabEwxSmpjMk5zVFRoYVVURlpOekJ0V214TFFUMD0iLCJvdXRwdXQiOiJjK2RJcjRJUjc3eURsRzZIYVc4VnljdmUvUmNzY2xNOFpRMVk3MG1abEtBPSJ9LHsiaWQiOiJkOTljZmQ3MzkwZDciLCJmdW5jdGlvbiI6InJhbmRCeXRlcyIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI2YmVlZGU2ODAxNiIsIjM1NzliZjAwYmQ5OCIsImFhM2JkYjAxMTZjZSJdLCJyZXZpc2lvbnMiOlsiYTI5ZGU3ZDE2MzNmMCJdLCJ2YWx1ZSI6Ill5dGtTWEkwU1ZJM04zbEViRWMyU0dGWE9GWjVZM1psTDFKamMyTnNUVGhhVVRGWk56QnRXbXhMUVQwPSIsIm91dHB1dCI6ImMrZElyNElSNzd5RGxHNkhhVzhWeWN2ZS9SY3NjbE04WlExWTcwbVpsS0E9In0seyJpZCI6ImQ5OWNmZDczOTBkNyIsImZ1bmN0aW9uIjoicmFuZEJ5dGVzIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJsYWJlbCI6Ilx1MDAwMVsiLCJwbGFjZXMiOlsiYmY3Mzc4ZTU5NzVlIiwiYmQ1NGIwNDdiOTg4IiwiZTc5MTkzMTIwMzQwIl0sInJldmlzaW9ucyI6WyJhMjlkZTdkMTYzM2YxIl0sInZhbHVlIjoiWXl0a1NYSTBTVkkzTjNsRWJFYzJTR0ZYT0ZaNVkzWmxMMUpqYzJOc1RUaGFVVEZaTnpCdFdteExRVDA9Iiwib3V0cHV0IjoiYytkSXI0SVI3N3lEbEc2SGFXOFZ5Y3ZlL1Jjc2NsTThaUTFZNzBtWmxLQT0ifSx7ImlkIjoiZDk5Y2ZkNzM5MGQ3IiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsImxhYmVsIjoiXHUwMDAxOiIsInBsYWNlcyI6WyJiZjczNzhlNTk3NWUiLCJiZDU0YjA0N2I5ODgiLCI1MzU4YmYxMTI1OWMiXSwicmV2aXNpb25zIjpbImEyOWRlN2QxNjMzZjIiXSwidmFsdWUiOiJZeXRrU1hJMFNWSTNOM2xFYkVjMlNHRlhPRlo1WTNabEwxSmpjMk5zVFRoYVVURlpOekJ0V214TFFUMD0iLCJvdXRwdXQiOiJjK2RJcjRJUjc3eURsRzZIYVc4VnljdmUvUmNzY2xNOFpRMVk3MG1abEtBPSJ9LHsiaWQiOiJkOTljZmQ3MzkwZDciLCJmdW5jdGlvbiI6InJhbmRCeXRlcyIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwibGFiZWwiOiJcdTAwMDE6IiwicGxhY2VzIjpbImJmNzM3OGU1OTc1ZSIsImVmODExM2IzNTI4ZiIsIjg5OWUwMWY5ZTA0OSJdLCJyZXZpc2lvbnMiOlsiYTI5ZGU3ZDE2MzNmMyJdLCJ2YWx1ZSI6Ill5dGtTWEkwU1ZJM04zbEViRWMyU0dGWE9GWjVZM1psTDFKamMyTnNUVGhhVVRGWk56QnRXbXhMUVQwPSIsIm91dHB1dCI6ImMrZElyNElSNzd5RGxHNkhhVzhWeWN2ZS9SY3NjbE04WlExWTcwbVpsS0E9In1dfQ==
  .random.drafts-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJoYXNoZWQta2V5IiwicmVzdWx0cyI6W3siaWQiOiIxNGJhZTRiMGI2YmYiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjViYWRjZjU0NmE2NyIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiYTI5ZGU3ZDE2MzNmMCJdLCJ2YWx1ZSI6ImNEQldPR3A1Y0dodFFYQkVRV2RRYTBkelJ6a3diWFZPUzJoSlMyNVNNbm89Iiwib3V0cHV0IjoiTm1ZelpERmlNMkZqTTJFMVpqQmpNR1EwTUdZMllXSTBNVEV3WlRRME16RmhaRGhsTkdSak1XTm1aRE14Tm1ZMU1EVTNNVFZsTXpnMU1UTTBZelV4TWc9PSJ9XSwic3Vic3RpdHV0aW9ucyI6W3sicmVuZGVyZWQiOiJOMkkzTlRCak5qQmtZVEUzWVRJNFpqSmtPV0poT1RNNE1qQTBOV0kzWmpSak1XTXdaamhqWVRRM1pqZGpaVGt4TXpFM05UazNZbVV3TnpJNE0yTTJPQT09IiwiZGVwbG95ZWQiOiJObVl6WkRGaU0yRmpNMkUxWmpCak1HUTBNR1kyWVdJME1URXdaVFEwTXpGaFpEaGxOR1JqTVdObVpETXhObVkxTURVM01UVmxNemcxTVRNMFl6VXhNZz09In1dfQ==
  .random.drafts-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJpbnN0YW5jZS1pZCIsInJlc3VsdHMiOlt7ImlkIjoiZWE0YTg4MTNlNWJjIiwiZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNWU2YzhiNWNhNjAiLCI3YWViN2U5ZTA5ZGQiLCIwZTE5OGFjMTFiMTgiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTAiLCJhMjlkZTdkMTYzM2YwIl0sInZhbHVlIjoiTTJVME1UUmtZV1l0WWpNd1pTMDBNelF6TFRnNE5tRXROR1E1WVdabFpERm1ZVFl4Iiwib3V0cHV0IjoiTTJVME1UUmtZV1l0WWpNd1pTMDBNelF6TFRnNE5tRXROR1E1WVdabFpERm1ZVFl4In1dfQ==
  .random.drafts-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJzYWx0IiwicmVzdWx0cyI6W3siaWQiOiJkZTkyYmU1ZGQ0NGIiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjYmQ4ZTIxOWJlNTgiLCI3YWY2MGMxYzk2Y2MiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTAiLCJhMjlkZTdkMTYzM2YwIl0sInZhbHVlIjoiTnc9PSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifSx7ImlkIjoiZmJiMmVlYTgwOTAzIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjNjZjRjYjExZjQ4IiwiNjRhY2Y2ZDBhN2RmIl0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGExIiwiYTI5ZGU3ZDE2MzNmMSJdLCJ2YWx1ZSI6Ik5nPT0iLCJvdXRwdXQiOiJOelpoWTJWbVpHVmlZbU5qIn0seyJpZCI6IjRjMDQ1ZjJlNTUxMiIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1YmI4YmNmYTNlZSIsIjI1NzgzMWVjYmJiNiJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhMiIsImEyOWRlN2QxNjMzZjIiXSwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiTnpaaFkyVm1aR1ZpWW1OaiJ9LHsiaWQiOiI5MTNmMGIyYmNkZGMiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJmMDY4NTMxYmE4ZDEiLCJmZmJhYzJiOGFjZGYiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTMiLCJhMjlkZTdkMTYzM2YzIl0sInZhbHVlIjoiTVRJPSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifSx7ImlkIjoiYzRmZDYzN2UzNDQ0IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMTkzNjBiY2MxNWYxIiwiOGQ3MWRhOWZiYWRlIl0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGE0IiwiYTI5ZGU3ZDE2MzNmNCJdLCJ2YWx1ZSI6Ik1UUT0iLCJvdXRwdXQiOiJOelpoWTJWbVpHVmlZbU5qIn0seyJpZCI6IjAxODc2YjI3M2Q3OSIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImIxNmZmZDAzY2Q2MyIsIjkyNTFlY2UwMzdkMSJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhNSIsImEyOWRlN2QxNjMzZjUiXSwidmFsdWUiOiJNVFU9Iiwib3V0cHV0IjoiTnpaaFkyVm1aR1ZpWW1OaiJ9LHsiaWQiOiJiYWYxYjRmMzQ0NTAiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIzYzM0MTk2YWVmMmMiLCI5OWFlNTA5OWU4MmYiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTYiLCJhMjlkZTdkMTYzM2Y2Il0sInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifSx7ImlkIjoiYmE0NmI2Mjg0ZTAxIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZWU5ZGNkYWQ1ZTliIiwiODFjMzcyOWY4ODczIl0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGE3IiwiYTI5ZGU3ZDE2MzNmNyJdLCJ2YWx1ZSI6Ik1UUT0iLCJvdXRwdXQiOiJOelpoWTJWbVpHVmlZbU5qIn0seyJpZCI6IjVmMjM5Y2ZjYmI4MSIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjJiZjI1ZDE4YWMzMiIsIjRhOTk0MDNiYTVlOSJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhOCIsImEyOWRlN2QxNjMzZjgiXSwidmFsdWUiOiJNVEU9Iiwib3V0cHV0IjoiTnpaaFkyVm1aR1ZpWW1OaiJ9LHsiaWQiOiIyNWNmMzVlYTZmZjgiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlNjI5M2E4ZjE3NTYiLCJiZDIxOTVmY2YzNTEiXSwicmV2aXNpb25zIjpbIjc4NGM0NzgxZGRkYTkiLCJhMjlkZTdkMTYzM2Y5Il0sInZhbHVlIjoiTVRFPSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifSx7ImlkIjoiOTVkYjYyNTU4NjBmIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYTNiZmIxNTQzMTQ3IiwiZjNhYjViYTlkMzEyIl0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGExMCIsImEyOWRlN2QxNjMzZjEwIl0sInZhbHVlIjoiTVRJPSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifSx7ImlkIjoiMDNiN2Q2ZTYzNmE2IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDc0OGU1N2UzZWJmIiwiZjY3ZGZkZmEzZjQ1Il0sInJldmlzaW9ucyI6WyI3ODRjNDc4MWRkZGExMSIsImEyOWRlN2QxNjMzZjExIl0sInZhbHVlIjoiTVRJPSIsIm91dHB1dCI6Ik56WmhZMlZtWkdWaVltTmoifV19
  .random.drafts-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZHJhZnRzLWtleXMiLCJrZXkiOiJzbXRwLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiI2YjJhNDBhZDM3MGIiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiNzg0YzQ3ODFkZGRhMCIsImEyOWRlN2QxNjMzZjAiXSwidmFsdWUiOiJPVzEzVTFGYU5YZDFWVFJTYjBoU2FrcEdkVmwyWkdwaiIsIm91dHB1dCI6Ik9XMTNVMUZhTlhkMVZUUlNiMGhTYWtwR2RWbDJaR3BqIn1dfQ==
  .random.last-render: eyJjaGFydCI6InNoYTI1NjpjZDc3MDE1YjY2YzM3NDk4NWIwMGQ3OGNjZGZlYmY1NDdmMTQ1M2YyMjBkZGZlYzEzMzM2MDg2YzQ3MzdhMzA5IiwidmFsdWVzIjoiMjZhZjdkODQ1NThiOTgwN2I0M2Q2NGFlZmE1ZTlkZjQ3MGI0ZmExZGYwNjAzNjNkYTE2NTlhN2JkNjljODIzOCIsInNlYWwiOiJlMmU0Mzc2MTljMzciLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWFjY291bnQtYWRtaW4iLCJLZXkiOiJwYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJkcmFmdHMta2V5cyIsIktleSI6ImFkbWluLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJkcmFmdHMta2V5cyIsIktleSI6ImNhY2hlLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiY2FjaGUtdXJsIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWtleXMiLCJLZXkiOiJoYXNoZWQta2V5In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5IjoiaW5zdGFuY2UtaWQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZHJhZnRzLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImRyYWZ0cy1rZXlzIiwiS2V5Ijoic210cC1wYXNzd29yZCJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsIkluZGV4IjowLCJ2YWx1ZSI6ImRsZHJkSE5EWkVocloyOW5NRGcxZG5aNGJUUT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MCwidmFsdWUiOiJPVXRqZERsblMyNTRTV3Q0UjFObGFVTXhlRzFSU1hseSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoxLCJ2YWx1ZSI6Ik9XMTNVMUZhTlhkMVZUUlNiMGhTYWtwR2RWbDJaR3BqIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwiSW5kZXgiOjAsInZhbHVlIjoiWXl0a1NYSTBTVkkzTjNsRWJFYzJTR0ZYT0ZaNVkzWmxMMUpqYzJOc1RUaGFVVEZaTnpCdFdteExRVDA9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwiSW5kZXgiOjAsInZhbHVlIjoiTTJVME1UUmtZV1l0WWpNd1pTMDBNelF6TFRnNE5tRXROR1E1WVdabFpERm1ZVFl4In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDk5IiwiSW5kZXgiOjAsInZhbHVlIjoiY0RCV09HcDVjR2h0UVhCRVFXZFFhMGR6Unprd2JYVk9TMmhKUzI1U01ubz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MCwidmFsdWUiOiJOdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEsInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik1UQT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MywidmFsdWUiOiJNVEk9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjQsInZhbHVlIjoiTVRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo1LCJ2YWx1ZSI6Ik1UVT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NiwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjcsInZhbHVlIjoiTVRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo4LCJ2YWx1ZSI6Ik1URT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6OSwidmFsdWUiOiJNVEU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEwLCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTEsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjowLCJ2YWx1ZSI6ImJsUlBiMnR5WlRWU2RXRnZhV1V6Um5walEyczViMFpZVnpOemNWTklVa1U9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjAsInZhbHVlIjoiTkRCMlEybEdRM28zTTBKcFRUUkZNWGxuWkZwMmVUUmthWE52UlVGaWJYaz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MCwidmFsdWUiOiJhVFpEUTBObVZrb3dVVzFFT1RoSGVXSkJkVk54WWpaYVFrNUplVlZuYkdNPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjEsInZhbHVlIjoiZGxkcmRITkRaRWhyWjI5bk1EZzFkblo0YlRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik9VdGpkRGxuUzI1NFNXdDRSMU5sYVVNeGVHMVJTWGx5In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjMsInZhbHVlIjoiT1cxM1UxRmFOWGQxVlRSU2IwaFNha3BHZFZsMlpHcGoifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MSwidmFsdWUiOiJZeXRrU1hJMFNWSTNOM2xFYkVjMlNHRlhPRlo1WTNabEwxSmpjMk5zVFRoYVVURlpOekJ0V214TFFUMD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MSwidmFsdWUiOiJNMlUwTVRSa1lXWXRZak13WlMwME16UXpMVGc0Tm1FdE5HUTVZV1psWkRGbVlUWXgifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MSwidmFsdWUiOiJjREJXT0dwNWNHaHRRWEJFUVdkUWEwZHpSemt3YlhWT1MyaEpTMjVTTW5vPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMiwidmFsdWUiOiJOdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEzLCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTQsInZhbHVlIjoiTVRBPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNSwidmFsdWUiOiJNVEk9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE2LCJ2YWx1ZSI6Ik1UUT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTcsInZhbHVlIjoiTVRVPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxOCwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE5LCJ2YWx1ZSI6Ik1UUT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjAsInZhbHVlIjoiTVRFPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMSwidmFsdWUiOiJNVEU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIyLCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjMsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjoxLCJ2YWx1ZSI6ImJsUlBiMnR5WlRWU2RXRnZhV1V6Um5walEyczViMFpZVnpOemNWTklVa1U9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjEsInZhbHVlIjoiTkRCMlEybEdRM28zTTBKcFRUUkZNWGxuWkZwMmVUUmthWE52UlVGaWJYaz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MSwidmFsdWUiOiJhVFpEUTBObVZrb3dVVzFFT1RoSGVXSkJkVk54WWpaYVFrNUplVlZuYkdNPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJJbmRleCI6MCwidmFsdWUiOiJhRnA1Ulc1U2J6WmhTRTFKT0VaNlF3PT0ifV0sImRlcml2ZWQiOlsiMTFlYzE0MDg0MzE4Il19
  pepper: NTllNmY2ZjFhYjVmZWRlZGUxZWM4NzMyYzljMWYzN2U0NjNkZTFmNWY0OGFhMzE5NjIzYTA4ODViMjZkYmQ1YQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:36:51Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "914"
  uid: 2aac6943-98f4-4227-b17d-160ac82b6fd0
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:36:51Z"
  labels:
    zaentrum.io/addon: drafts
  name: zaentrum-addon-drafts-values-7gy3uxsvi4
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "625"
  uid: d6e941b1-0a0f-4d9c-9487-addc19275245
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: ZmVlZHMtcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM=
  password: U1FXNkU2SVA3WEhYUUNTT1JBSkJSU0JTNjI=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpTUVc2RTZJUDdYSFhRQ1NPUkFKQlJTQlM2MkBmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xLnN2Yzo1NDMyL2FwcA==
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/feeds
    zaentrum.io/owner-uid: 30cc7781-b161-424f-8dc8-cfc9f4589e2d
    zaentrum.io/provenance: owned
    zaentrum.io/revision: END2VRCNPDZLKFDNMRENBEQRFT
  creationTimestamp: "2027-01-02T19:37:06Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-bind.postgres.feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "768"
  uid: bfefe4ac-9f08-446e-8ee7-1e70eced0834
type: Opaque
---
apiVersion: v1
data:
  .random.feeds-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiJkMjVkODYzNjgzM2QiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2FjY291bnRzLnlhbWw6MTU4IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCIyZTFhYmJlMTQ0NzAiLCJlMmIxZjJiNWRmZmEiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sInZhbHVlIjoiVVdWQ1VXMVpWa2xDUzJaaVNGTlZNZz09Iiwib3V0cHV0IjoiVVdWQ1VXMVpWa2xDUzJaaVNGTlZNZz09In1dfQ==
  .random.feeds-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiNTVhOTMwOTEyMDI4IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMjk1YTA5NmVhMDU1IiwiNWI5ZGMwMjBmY2MxIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUwIl0sInZhbHVlIjoiVFVKcVZGaDNZVzU2TXpaUVFYSk5jdz09Iiwib3V0cHV0IjoiVFVKcVZGaDNZVzU2TXpaUVFYSk5jdz09In1dfQ==
  .random.feeds-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiI4OGUyZmFiYzk2OWIiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MCIsIjI2NTU3Y2NjMGY4YjAiXSwidmFsdWUiOiJWbFZFT0VGS01tdFVSMVJpWTNKeFEwOTVlV3hUUWpSaCIsIm91dHB1dCI6IlZsVkVPRUZLTW10VVIxUmlZM0p4UTA5NWVXeFRRalJoIn1dfQ==
  .random.feeds-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJpZCI6IjI2MTdlODAyMDYwMCIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsInBhdGgiOiJiM2E4MjE0MDdhOWUiLCJsYWJlbCI6InNlY3JldCIsInBsYWNlcyI6WyI2MmM1YWJhMTQ1MzYiLCJhOGZlYzA5YzU0M2MiLCIwMjc1NTM3MjAzMWMiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sInZhbHVlIjoiVURkT1UzSjBVbE42T1hCSE9IazVhemRTUWxCSFExWjBVMk00ZUZjMFdXbz0iLCJvdXRwdXQiOiJVRGRPVTNKMFVsTjZPWEJIT0hrNWF6ZFNRbEJIUTFaMFUyTTRlRmMwV1dvPSJ9LHsiaWQiOiI1M2FlNjQxNWU0NGYiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJwYXRoIjoiN2I0NDNiNGY0MjAzIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiMTM2YmFkNzIwOTA1IiwiMjVlMTQ1Nzk1ZTg1IiwiMWVhNjk3MjE0NTRkIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUxIiwiMjY1NTdjY2MwZjhiMSJdLCJ2YWx1ZSI6IlNYRnZTMUUzVW5wYWRHNXhiRUpvVUZSRWNEaEplVXg0YW1kdVN6WklUWEk9Iiwib3V0cHV0IjoiU1hGdlMxRTNVbnBhZEc1eGJFSm9VRlJFY0RoSmVVeDRhbWR1U3paSVRYST0ifSx7ImlkIjoiZGMxNzIzMDRiZmMxIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODgxIiwicGF0aCI6ImJmNjdjYmIyNTY3ZSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJwbGFjZXMiOlsiZTU1NGI4NjBhNzczIiwiMmJlNjdkYWMxOGM1IiwiZTZkNzE0ZWMyNTI1Il0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUyIiwiMjY1NTdjY2MwZjhiMiJdLCJ2YWx1ZSI6ImJFeDBRMkZpY2xVMWMwczFibUZJYW5kRGVVMWFZa1ExTjFCMWNrcE9Sek09Iiwib3V0cHV0IjoiWmpBeU9EazRZbVkyWTJWallqaGlaV0kwTlRrMU1XWTVNelptTUdNellqZGxabVZqTXpReE1BPT0ifV19
  .random.feeds-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiJjMmE2ZDQwYWEzNDYiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiNGI2OWRkYjg4ZTA3IiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUwIiwiMjY1NTdjY2MwZjhiMCJdLCJ2YWx1ZSI6ImRtVXhjMjVpYzBob1JEaGxjRkY0VFVKR05EUT0iLCJvdXRwdXQiOiJkbVV4YzI1aWMwaG9SRGhsY0ZGNFRVSkdORFE9In1dfQ==
  .random.feeds-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImlkIjoiYzJhNmQ0MGFhMzQ2IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZDViMjM4MTc4ZWM1IiwibGFiZWwiOiIvLyIsInBsYWNlcyI6WyJjZWM3ZDAxMWMxOTIiLCI4YTJkMDJmOTYzMWQiLCIxYzEwMDJlZTg5YTgiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sInZhbHVlIjoiZG1VeGMyNWljMGhvUkRobGNGRjRUVUpHTkRRPSIsIm91dHB1dCI6ImRtVXhjMjVpYzBob1JEaGxjRkY0VFVKR05EUT0ifV19
  .random.feeds-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siaWQiOiIxZWUxYmY1NjA3ZTAiLCJmdW5jdGlvbiI6InJhbmRCeXRlcyIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI2YmVlZGU2ODAxNiIsIjJiMzIyNTc0YTI1NCIsIjkyZmEzYjA0ZmE1MCJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MSJdLCJ2YWx1ZSI6ImJDOW1WMmxuWVM5U09Wb3JjRUYyUVZCTFVVdGxlUzh6WVhRM1VuZFdaRWhOTkdkb2JsUXpaVFYxUVQwPSIsIm91dHB1dCI6ImwvZldpZ2EvUjlaK3BBdkFQS1FLZXkvM2F0N1J3VmRITTRnaG5UM2U1dUE9In0seyJpZCI6IjFlZTFiZjU2MDdlMCIsImZ1bmN0aW9uIjoicmFuZEJ5dGVzIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJsYWJlbCI6Ilx1MDAwMVwiIiwicGxhY2VzIjpbImJmNzM3OGU1OTc1ZSIsImNlYmZiMGY3YTJmZiIsIjUzNThiZjExMjU5YyJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MiJdLCJ2YWx1ZSI6ImJDOW1WMmxuWVM5U09Wb3JjRUYyUVZCTFVVdGxlUzh6WVhRM1VuZFdaRWhOTkdkb2JsUXpaVFYxUVQwPSIsIm91dHB1dCI6ImwvZldpZ2EvUjlaK3BBdkFQS1FLZXkvM2F0N1J3VmRITTRnaG5UM2U1dUE9In0seyJpZCI6IjFlZTFiZjU2MDdlMCIsImZ1bmN0aW9uIjoicmFuZEJ5dGVzIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJsYWJlbCI6Ilx1MDAwMSkiLCJwbGFjZXMiOlsiYmY3Mzc4ZTU5NzVlIiwiY2ViZmIwZjdhMmZmIiwiODk5ZTAxZjllMDQ5Il0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUzIl0sInZhbHVlIjoiYkM5bVYybG5ZUzlTT1ZvcmNFRjJRVkJMVVV0bGVTOHpZWFEzVW5kV1pFaE5OR2RvYmxRelpUVjFRVDA9Iiwib3V0cHV0IjoibC9mV2lnYS9SOVorcEF2QVBLUUtleS8zYXQ3UndWZEhNNGdoblQzZTV1QT0ifSx7ImlkIjoiMWVlMWJmNTYwN2UwIiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNmJlZWRlNjgwMTYiLCJkMWY1MGQyZDllNzkiLCJiNGNiOTUyNjRlODEiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sInZhbHVlIjoiYkM5bVYybG5ZUzlTT1ZvcmNFRjJRVkJMVVV0bGVTOHpZWFEzVW5kV1pFaE5OR2RvYmxRelpUVjFRVDA9Iiwib3V0cHV0IjoibC9mV2lnYS9SOVorcEF2QVBLUUtleS8zYXQ3UndWZEhNNGdoblQzZTV1QT0ifV19
  .random.feeds-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJpZCI6ImY0OTQ2MTVmOTI5MSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ5OSIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiNDhiMDgyZWI5ZGUzIiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUwIiwiMjY1NTdjY2MwZjhiMCJdLCJ2YWx1ZSI6ImFFVTRkRGxRZEV0TGEwaFFaRWxaY0V4T1puZG5WV1JZUVhWQ1dqRTFiMlU9Iiwib3V0cHV0IjoiTmpBM01HTXdaRFUxWldZNE9ERmlNVE0zWldOaE16ZzFOVEkyWm1Jek9HVXhOV1ZoWkRnellqWm1OREkzWVRGaE1UYzVZV0psWVdNM1pUa3dNbU5qTmc9PSJ9XX0=
  .random.feeds-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siaWQiOiJiODM5Yzg1ZDI2YmIiLCJmdW5jdGlvbiI6InV1aWR2NCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1ZTZjOGI1Y2E2MCIsIjM4NjFhMjA2MWU2NSIsIjBlMTk4YWMxMWIxOCJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MCIsIjI2NTU3Y2NjMGY4YjAiXSwidmFsdWUiOiJOakZsTVdRek9HSXRPV1ZqT0MwME1HUmtMVGswWlRjdE5UZ3daR05pWVRBNU16bGkiLCJvdXRwdXQiOiJOakZsTVdRek9HSXRPV1ZqT0MwME1HUmtMVGswWlRjdE5UZ3daR05pWVRBNU16bGkifV19
  .random.feeds-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJpZCI6ImIwMGFjMmQ5NjJkZSIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImNiZDhlMjE5YmU1OCIsIjdhZjYwYzFjOTZjYyJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MCIsIjI2NTU3Y2NjMGY4YjAiXSwidmFsdWUiOiJNVEk9Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9LHsiaWQiOiI4MjZlMTVkZDMxYTciLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiM2NmNGNiMTFmNDgiLCI2NGFjZjZkMGE3ZGYiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTEiLCIyNjU1N2NjYzBmOGIxIl0sInZhbHVlIjoiTVRVPSIsIm91dHB1dCI6IlkyWTFPVFUzTkRZd09EYzAifSx7ImlkIjoiODJmNmFkMGMxN2FhIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDViYjhiY2ZhM2VlIiwiMjU3ODMxZWNiYmI2Il0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUyIiwiMjY1NTdjY2MwZjhiMiJdLCJ2YWx1ZSI6Ik5RPT0iLCJvdXRwdXQiOiJZMlkxT1RVM05EWXdPRGMwIn0seyJpZCI6ImQ3OGQ0M2I2MGY5YyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImYwNjg1MzFiYThkMSIsImZmYmFjMmI4YWNkZiJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MyIsIjI2NTU3Y2NjMGY4YjMiXSwidmFsdWUiOiJPUT09Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9LHsiaWQiOiJhZjM2NDg3ZjAzMjkiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIxOTM2MGJjYzE1ZjEiLCI4ZDcxZGE5ZmJhZGUiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTQiLCIyNjU1N2NjYzBmOGI0Il0sInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6IlkyWTFPVFUzTkRZd09EYzAifSx7ImlkIjoiMTNlYzFjMjE2NzViIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjE2ZmZkMDNjZDYzIiwiOTI1MWVjZTAzN2QxIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzU1IiwiMjY1NTdjY2MwZjhiNSJdLCJ2YWx1ZSI6Ik53PT0iLCJvdXRwdXQiOiJZMlkxT1RVM05EWXdPRGMwIn0seyJpZCI6ImE5MDYwNmZjMzQwNiIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjNjMzQxOTZhZWYyYyIsIjk5YWU1MDk5ZTgyZiJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1NiIsIjI2NTU3Y2NjMGY4YjYiXSwidmFsdWUiOiJOQT09Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9LHsiaWQiOiJlODZjOGZkNTFmMjciLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlZTlkY2RhZDVlOWIiLCI4MWMzNzI5Zjg4NzMiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTciLCIyNjU1N2NjYzBmOGI3Il0sInZhbHVlIjoiTmc9PSIsIm91dHB1dCI6IlkyWTFPVFUzTkRZd09EYzAifSx7ImlkIjoiODE1NzJjZjJjNTc2IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMmJmMjVkMThhYzMyIiwiNGE5OTQwM2JhNWU5Il0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzU4IiwiMjY1NTdjY2MwZjhiOCJdLCJ2YWx1ZSI6Ik1BPT0iLCJvdXRwdXQiOiJZMlkxT1RVM05EWXdPRGMwIn0seyJpZCI6ImUzOTE4OGZmZmFiMCIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImU2MjkzYThmMTc1NiIsImJkMjE5NWZjZjM1MSJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1OSIsIjI2NTU3Y2NjMGY4YjkiXSwidmFsdWUiOiJPQT09Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9LHsiaWQiOiIxNzk2ZjJmZGMzN2EiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJhM2JmYjE1NDMxNDciLCJmM2FiNWJhOWQzMTIiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTEwIiwiMjY1NTdjY2MwZjhiMTAiXSwidmFsdWUiOiJOdz09Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9LHsiaWQiOiJhYTZmMmEyMjYxYTkiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNzQ4ZTU3ZTNlYmYiLCJmNjdkZmRmYTNmNDUiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTExIiwiMjY1NTdjY2MwZjhiMTEiXSwidmFsdWUiOiJOQT09Iiwib3V0cHV0IjoiWTJZMU9UVTNORFl3T0RjMCJ9XX0=
  .random.feeds-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6ImI5MDE5MTY1OTIxZSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiZTgyNjM2MmQ5NDQzIl0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUwIiwiMjY1NTdjY2MwZjhiMCJdLCJ2YWx1ZSI6IlkwcDZPSFpwTW1SNWJUZDJaekptVnpKV2RreHFjbGg1Iiwib3V0cHV0IjoiWTBwNk9IWnBNbVI1YlRkMlp6Sm1WekpXZGt4cWNsaDUifV19
  .random.feeds-tls_ca.crt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoiY2EuY3J0IiwicmVzdWx0cyI6W3siaWQiOiJjMmM4OGVjZjlkMWIiLCJmdW5jdGlvbiI6ImdlbkNBIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MzMiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImM2YzRlNTAyNDJhOSIsIjVlY2MxN2MxNTljNiIsImZiYzBhNmEwNmY3MSJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MCIsIjI2NTU3Y2NjMGY4YjAiXSwiYXJncyI6Ijc1ODA2ZjNmNGU3MjI2OWY0N2Y0NDE0ZGNmMjc3ZWQwMWU0YmQ0ODQwN2RlN2Q0OWU5ZDIyOWZiMmY0YzZhYWEiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFUlhwRFEwRm1kV2RCZDBsQ1FXZEpVVTVOT1RoaldYb3dRamhpT1Roa09HUkllbk5aUm1wQlRrSm5hM0ZvYTJsSE9YY3dRa0ZSYzBaQlJFRlZYRzVOVWtsM1JVRlpSRlpSVVVSRmQyeHpXbGRTYmxwWVNYUlpNa1YzU0doalRrMXFZM2ROVkVGNVRWUnJlazU2UlROWGFHTk9UWHBaZUUxcVRYZE5WR3Q2WEc1T2VrVXpWMnBCVlUxU1NYZEZRVmxFVmxGUlJFVjNiSE5hVjFKdVdsaEpkRmt5UlhkblowVnBUVUV3UjBOVGNVZFRTV0l6UkZGRlFrRlJWVUZCTkVsQ1hHNUVkMEYzWjJkRlMwRnZTVUpCVVVNelF6ZzBOek52VFdoWFVVaHZRa1ZMYkc0MGNWWmliQ3R0YW5jeU4xbERkVkZhZUZoNFJVZ3dPRnBaYkRsdmNIZFNYRzVKYmxGeVFtRmpRMnRhVlZWdE1IWlZTbWhDTnpsbGEzSndhelJqYVZwQlkyZFhhWG8yUmtaQ1ZEWnJhV2hQT0c5bFFqQk1Obkp6WVhSNk5URXZTVzFoWEc0NFVGWjVkSEZ1VmpGYU1HVmxSM0JxWWs1UldIQnJNRTgxVFRZNVJTODRhRk5QYkVZck9HRlpNR3RNYW5RemRsSlNVREZVYVhkSlZrcGxNMDkxUlhkRFhHNVZjMngwYjJkTk1VVm1TQzluUlVwT2VXODFjMVZ4VkV4NU0zRTJlRmRWUlRWcVZWUmpiM05JWVM5M1VXdFRXbWhPUkhaQ1JqUkJObXBIUVVwVlNXOTVYRzVrVFVaMFozUTJaeko0YUd4TVYzQTNRM040TjNSbEswWk5TRmd4V0ZadGVuVmtNWEprVUc0M1RFOHdka2RxWVZVdmMwbFpaMVJTYmtGWlR6RnNOa1JZWEc1eVZtSTFaaTl3VG1oT2VWaE5VamR1YzNWeVFtb3hPRU41V0ZScmNrWXZlR3RHVERGQlowMUNRVUZIYWxsVVFtWk5RVFJIUVRGVlpFUjNSVUl2ZDFGRlhHNUJkMGxEY0VSQlpFSm5UbFpJVTFWRlJtcEJWVUpuWjNKQ1owVkdRbEZqUkVGUldVbExkMWxDUWxGVlNFRjNTWGRFZDFsRVZsSXdWRUZSU0M5Q1FWVjNYRzVCZDBWQ0wzcEJaRUpuVGxaSVVUUkZSbWRSVldKV016aEdXVWQ2TURnM2RXOXphVE5PZHpaclFUVlhjRzFsYjNkRVVWbEtTMjlhU1doMlkwNUJVVVZNWEc1Q1VVRkVaMmRGUWtGRlZHSnFUVXBaWm5FNFNIVXJWblp2YldRNVNuWTBkM05PUjJ4cEt6aDNaMWczU2pRNWNVbzRVR2xMWkZJNFQwVm1kazlaVVRVeVhHNW9aVEpvWmxaSVNUQk5jWFZEUVhVMUsyWk5kMkpqSzI5Sk1ETkphRFpQTUhNd1RuVXpTWFpWUm1kcksyaGpPWHB3YlRkTmVDdHZUMEoxU1VvM1RYRjNYRzVWV0hkbEswRTNZemw2V0hRMU0xWjVhM2xOYlRneVVIUjNlV3RaVjFWVGNITjFZa2RhSzBsdVVuWkZVMGRUT1Zwdk5rbEhSVVZHYmpKUFRVcHdZVzVhWEc1U2QxRTJNVzFCVkhOeFVrc3ZNRzAxV1hscGRFTm1SVlpsVmt4MVREVktNMmhOZFdob2VVeDFZV3hoV2t4dlF6TTJWemd3VERoUk5rWmhjVEpTVEVFeFhHNXhXVXQ2Y1VNeWMzRXlVVkU1YWs5dGEyVkZibnBYWm5Wek5GUjFPVUY1VTNvMlNteE5iazl0VlUxYVFsUTFRM28xTTFGT1UxZEtTV3MyVm5WalozaHlYRzQ1ZEZGUmEyVkdabmhXZVVad01rd3JaVUZuWW5CcloxWklTM05hV1Zjd1BWeHVMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExWeHVJaXdpUzJWNUlqb2lMUzB0TFMxQ1JVZEpUaUJTVTBFZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFZ4dVRVbEpSVzluU1VKQlFVdERRVkZGUVhSM2RrOVBPVFpFU1ZaclFqWkJVa053V2l0TGJGYzFabkJ2T0U1MU1rRnlhMGRqVmpoU1FqbFFSMWRLWm1GTFkxeHVSVk5LTUV0M1YyNUJjRWRXUmtwMFRERkRXVkZsTDFod1N6WmFUMGhKYlZGSVNVWnZjeXRvVWxGVkszQkpiMVIyUzBoblpFTXJjVGRIY21NclpHWjVTbHh1YlhaRU1XTnlZWEF4WkZka1NHNW9jVmt5ZWxWR05scE9SSFZVVDNaU1VDOUpWV3B3VW1aMlIyMU9Ta00wTjJRM01GVlVPVlUwYzBOR1UxaDBlbkpvVFZ4dVFXeE1TbUpoU1VST1VraDRMelJDUTFSamNVOWlSa3RyZVRoME5uVnpWbXhDVDFreFJUTkxURUl5ZGpoRlNrVnRXVlJSTjNkU1pVRlBiM2huUTFaRFMxeHVUVzVVUW1KWlRHVnZUbk5aV2xNeGNXVjNjazFsTjFoMmFGUkNNVGxXTVZwek4yNWtZVE5VTlN0NWVuUk1lRzh5YkZBM1EwZEpSVEJhZDBkRWRGcGxaMXh1TVRZeFZ5dFlMelpVV1ZSamJIcEZaVFUzVEhGM1dUbG1RWE5zTURWTGVHWTRXa0pUT1ZGSlJFRlJRVUpCYjBsQ1FVUXlhVTFSUVVKeVZpdHRTemRyYlZ4dU4yaFlPR2RXY0U1bWRFZEVZVFZzUkVOWloyMHpZMFk0ZW5RMWRWSm1lRk54TkVGMFpreFpZbmRvT1dkVE4xWlVhMUpZVHprd0x6RXZiSGRtVGtRdmVGeHVjR1FyYWxJeFJVVnJXU3RRVG1sRlZWbzNOMVp4ZEc5bVdVZzNabGx3TW5oMVpHVTRLMHhvTW1aMmMzTlpVMjl2VnpWSk9IazNSbTAwY0RFMFRqVkNPRnh1TUdwUmRqWTNVVkF3WkVGV1VrVmhUM1Z3WXpsU2NIUkNka05NU1ZBeVRXb3hlR0Y2ZEM5UVpGSlhUR055TXk5V1puZHFhRGRTUkhRM1JIQkxRblpKYkZ4dVJIaGlSbWhyV1RWTVlWQkNUbU5yTlZWV2FVVTBiMkpFTmxoRk5FUndjMUpWVFdSSWJYbzVkbmhxV1VFNVptcENSVEIyYTI1RFRVTk9lR3B1TkdKWksxeHVWbWhRYkVNNVF6ZzJNMWwyTkhFdlRrdHVOR3h3Y2tsSlZWcEhOelptV25ORllXUkVjSGN3YWtrNFFtUkNWRzVQZHpoVk1HdGxORkpKZUVOalRuUnZWMXh1ZG5kM01GaFJWVU5uV1VWQmVERk9jVms0UW1aYWJsY3JXblJYVkdaQ2FVeFVVbWd6UVV4VFNHdHpTVFZtYmxkdldrTllNVWR1YnprMFltNUlRbXRTVVZ4dU9HUlRkamRrUVN0c1JtSTRjME14WWpGVUt6RlNWMncwZEVjNWFuZG9TbGxxVTFOclUzUlFWbEZFVWpkRFJIZDNiR1JEVmt3elkyb3ZNbHBhYWs0elpGeHVSblUyWWxWbmJtOU5ZVGxtVkVaNmNtazFlVGx5TjI5dllreEtPVU5EUVdadFIybDFTSGQ1TmxSck5sbHFiSEJwVDJSd05sTTRjME5uV1VWQk5uaGtjVnh1YzNObk9FcEJUM05XUkcxRE5sVkhMMGxYTVZST1RWcEdabTh3VG5KRlVuRjZRbUZRZVVWVVZHWnBRVUk1V21nMVdrVnVLMkZ3YkhwdlYwdDZOakJTUTF4dUwyY3dVVGx6WTBWdVMza3ZhemMwYWl0TVJuWlVOMGhPTVM5RVVXd3dMMFZpZGtWalFqQjJhVlJZYzNCQlZVMWFVemxYYzB4YVRTdGFhMjVVUVRNNVdseHVhRWh5ZVdSUlVubzVRMjlpTWt4UFZWaGxSMk54WTNvdlIwTkhiblJ2VldWNVJsUkthRVE0UTJkWlFtbGlSekJ1Vkc1SFRraFhlbXRUUjJadlMyaEtNMXh1UVdwTFdUbFpkbEZUZG0xeE1sSjRTMUF6WmpGSFFrZEJZVmxUSzAxdVQzQjRhbFZOTHk5M01uTllSbUUyVkhKcldrOHpNR3hYTUZZME56ZHNjMHgwY2x4dVJHOUlWblJTTkdrNGQyTm9aazQ0WTNsMk9IWnFaWGRJYWtKdFFqbHVabUZtTHpOUlJqZGFRU3R1UkdKUGVreFJTVXBwUm5OcE1rNDFkVVJaV2pCNFUxeHVja3hZTVM5UmJuUTJkRGx1ZHpObGJsTTFkVUl5ZDB0Q1owRTBTMUptYzB4aWJIZFJVa0pvTjI1ekwycGtNVU01ZDB4NGEwbDJOV1F5YWxWNGJVNWpOMXh1WldKaVUwNVlaRkV6WnpCWE5FSnJXRTlxVTFCdFdrcElNMDF5ZFU1eWIwcGxZblpxVVhWc1FXWXJhVWs0U1d0SWRqaG5XWEpHZURkTE1XNHJSRFZOTkZ4dWJuZ3piMk5GYlVWVk0zbGFlakJpZVV0bGFFYzFVRVZwT0RWRkx6VTROamR6VVU1QlJYUlVRVTUzTWtsSVFrcElVMUl6ZVN0clJYTnpWMFkzVEdNeE1WeHVSWFIyZEVGdlIwRmFUM0Z2VFRST2FXWlVjMDE1YTFVMk5ucFViRlk0WWtWcWRWVkRkbXRIVEM5VlRteFliRTlXYVROT1RHcFJVR0ZDUTAwemNFZDRaRnh1WmtoUVdURkdRVGhsVUc5cFNubHpWVEkwUXpCVWVUUkdOa0ZuT1hsVlJqWkhVVWwzUVVGWU9GaG1aWE0zT1N0Q2NUZE1RVkp6TDBKT2FtUlNOMHBEUjF4dVdWcEtkakJIYmpsMU1qaHVUSFJ5Y3poNVkxVjFRazl4VVZod2JUaGFOVk54V25wbmJ6aEJRMUIzY2xkSlJWbEtjbEZGUFZ4dUxTMHRMUzFGVGtRZ1VsTkJJRkJTU1ZaQlZFVWdTMFZaTFMwdExTMWNiaUo5In1dfQ==
  .random.feeds-tls_htpasswd: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoiaHRwYXNzd2QiLCJyZXN1bHRzIjpbeyJpZCI6IjlkMTFiNGRjOGU3NyIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6MTU0IiwicGF0aCI6IjE3N2E3ZWEzNjExZiIsImxhYmVsIjoibWV0cmljcyIsInBsYWNlcyI6WyI5Yjk4MTg5NWMwMmQiLCJmYjAzMTlhNThiYjMiLCI2MjQzYzczNDJhYmMiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sInZhbHVlIjoiZVhoclMwOHpjVWR4Um5aak5HNVhTZz09In0seyJpZCI6ImQwYjkzYjRiYzYxYiIsImZ1bmN0aW9uIjoiaHRwYXNzd2QiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo0MjAiLCJwYXRoIjoiMTc3YTdlYTM2MTFmIiwibGFiZWwiOiJtZXRyaWNzIiwicGxhY2VzIjpbIjI5ZjdhNmRlMTBhNyIsIjYxMDVmMTM1MTY5YyIsIjU3MWYxYjM5MzEzYiJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MSIsIjI2NTU3Y2NjMGY4YjEiXSwiYXJncyI6IjFlZmM3YTIxNzY3NTEyNWY5N2Q5NGFkMDEyM2Y1NjlkZTNjMzY5NDA4MzliYjFkMDk2Y2M4MTc2YzFjM2RlMDUiLCJ2YWx1ZSI6ImJXVjBjbWxqY3pva01tRWtNVEFrTUZOdFRrTjRUakI0Y1V0T1JqRTRPRU5vTUhsb1QydERhMkpKWWtsTWRuVnhjbVptVmpONFNXSkdWVkpMYkV3elltNXVUVXM9In1dfQ==
  .random.feeds-tls_metrics-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoibWV0cmljcy1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiOWQxMWI0ZGM4ZTc3IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDoxNTQiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImJiMzFhMWU1YTMwNyIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiYzRkYjdkMThjZTM1MCIsIjI2NTU3Y2NjMGY4YjAiXSwidmFsdWUiOiJlWGhyUzA4emNVZHhSblpqTkc1WFNnPT0iLCJvdXRwdXQiOiJlWGhyUzA4emNVZHhSblpqTkc1WFNnPT0ifV19
  .random.feeds-tls_tls.crt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoidGxzLmNydCIsInJlc3VsdHMiOlt7ImlkIjoiYzJjODhlY2Y5ZDFiIiwiZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjNmM0ZTUwMjQyYTkiLCI1ZWNjMTdjMTU5YzYiLCI3MzJjMDkxOTdlNTEiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJYcERRMEZtZFdkQmQwbENRV2RKVVU1Tk9UaGpXWG93UWpoaU9UaGtPR1JJZW5OWlJtcEJUa0puYTNGb2EybEhPWGN3UWtGUmMwWkJSRUZWWEc1TlVrbDNSVUZaUkZaUlVVUkZkMnh6V2xkU2JscFlTWFJaTWtWM1NHaGpUazFxWTNkTlZFRjVUVlJyZWs1NlJUTlhhR05PVFhwWmVFMXFUWGROVkd0NlhHNU9la1V6VjJwQlZVMVNTWGRGUVZsRVZsRlJSRVYzYkhOYVYxSnVXbGhKZEZreVJYZG5aMFZwVFVFd1IwTlRjVWRUU1dJelJGRkZRa0ZSVlVGQk5FbENYRzVFZDBGM1oyZEZTMEZ2U1VKQlVVTXpRemcwTnpOdlRXaFhVVWh2UWtWTGJHNDBjVlppYkN0dGFuY3lOMWxEZFZGYWVGaDRSVWd3T0ZwWmJEbHZjSGRTWEc1SmJsRnlRbUZqUTJ0YVZWVnRNSFpWU21oQ056bGxhM0p3YXpSamFWcEJZMmRYYVhvMlJrWkNWRFpyYVdoUE9HOWxRakJNTm5KellYUjZOVEV2U1cxaFhHNDRVRlo1ZEhGdVZqRmFNR1ZsUjNCcVlrNVJXSEJyTUU4MVRUWTVSUzg0YUZOUGJFWXJPR0ZaTUd0TWFuUXpkbEpTVURGVWFYZEpWa3BsTTA5MVJYZERYRzVWYzJ4MGIyZE5NVVZtU0M5blJVcE9lVzgxYzFWeFZFeDVNM0UyZUZkVlJUVnFWVlJqYjNOSVlTOTNVV3RUV21oT1JIWkNSalJCTm1wSFFVcFZTVzk1WEc1a1RVWjBaM1EyWnpKNGFHeE1WM0EzUTNONE4zUmxLMFpOU0ZneFdGWnRlblZrTVhKa1VHNDNURTh3ZGtkcVlWVXZjMGxaWjFSU2JrRlpUekZzTmtSWVhHNXlWbUkxWmk5d1RtaE9lVmhOVWpkdWMzVnlRbW94T0VONVdGUnJja1l2ZUd0R1RERkJaMDFDUVVGSGFsbFVRbVpOUVRSSFFURlZaRVIzUlVJdmQxRkZYRzVCZDBsRGNFUkJaRUpuVGxaSVUxVkZSbXBCVlVKblozSkNaMFZHUWxGalJFRlJXVWxMZDFsQ1FsRlZTRUYzU1hkRWQxbEVWbEl3VkVGUlNDOUNRVlYzWEc1QmQwVkNMM3BCWkVKblRsWklVVFJGUm1kUlZXSldNemhHV1VkNk1EZzNkVzl6YVROT2R6WnJRVFZYY0cxbGIzZEVVVmxLUzI5YVNXaDJZMDVCVVVWTVhHNUNVVUZFWjJkRlFrRkZWR0pxVFVwWlpuRTRTSFVyVm5admJXUTVTblkwZDNOT1IyeHBLemgzWjFnM1NqUTVjVW80VUdsTFpGSTRUMFZtZGs5WlVUVXlYRzVvWlRKb1psWklTVEJOY1hWRFFYVTFLMlpOZDJKaksyOUpNRE5KYURaUE1ITXdUblV6U1haVlJtZHJLMmhqT1hwd2JUZE5lQ3R2VDBKMVNVbzNUWEYzWEc1VldIZGxLMEUzWXpsNldIUTFNMVo1YTNsTmJUZ3lVSFIzZVd0WlYxVlRjSE4xWWtkYUswbHVVblpGVTBkVE9WcHZOa2xIUlVWR2JqSlBUVXB3WVc1YVhHNVNkMUUyTVcxQlZITnhVa3N2TUcwMVdYbHBkRU5tUlZabFZreDFURFZLTTJoTmRXaG9lVXgxWVd4aFdreHZRek0yVnpnd1REaFJOa1poY1RKU1RFRXhYRzV4V1V0NmNVTXljM0V5VVZFNWFrOXRhMlZGYm5wWFpuVnpORlIxT1VGNVUzbzJTbXhOYms5dFZVMWFRbFExUTNvMU0xRk9VMWRLU1dzMlZuVmpaM2h5WEc0NWRGRlJhMlZHWm5oV2VVWndNa3dyWlVGblluQnJaMVpJUzNOYVdWY3dQVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlc5blNVSkJRVXREUVZGRlFYUjNkazlQT1RaRVNWWnJRalpCVWtOd1dpdExiRmMxWm5Cdk9FNTFNa0Z5YTBkalZqaFNRamxRUjFkS1ptRkxZMXh1UlZOS01FdDNWMjVCY0VkV1JrcDBUREZEV1ZGbEwxaHdTelphVDBoSmJWRklTVVp2Y3l0b1VsRlZLM0JKYjFSMlMwaG5aRU1yY1RkSGNtTXJaR1o1U2x4dWJYWkVNV055WVhBeFpGZGtTRzVvY1ZreWVsVkdObHBPUkhWVVQzWlNVQzlKVldwd1VtWjJSMjFPU2tNME4yUTNNRlZVT1ZVMGMwTkdVMWgwZW5Kb1RWeHVRV3hNU21KaFNVUk9Va2g0THpSQ1ExUmpjVTlpUmt0cmVUaDBOblZ6Vm14Q1Qxa3hSVE5MVEVJeWRqaEZTa1Z0V1ZSUk4zZFNaVUZQYjNoblExWkRTMXh1VFc1VVFtSlpUR1Z2VG5OWldsTXhjV1YzY2sxbE4xaDJhRlJDTVRsV01WcHpOMjVrWVROVU5TdDVlblJNZUc4eWJGQTNRMGRKUlRCYWQwZEVkRnBsWjF4dU1UWXhWeXRZTHpaVVdWUmpiSHBGWlRVM1RIRjNXVGxtUVhOc01EVkxlR1k0V2tKVE9WRkpSRUZSUVVKQmIwbENRVVF5YVUxUlFVSnlWaXR0U3pkcmJWeHVOMmhZT0dkV2NFNW1kRWRFWVRWc1JFTlpaMjB6WTBZNGVuUTFkVkptZUZOeE5FRjBaa3haWW5kb09XZFROMVpVYTFKWVR6a3dMekV2YkhkbVRrUXZlRnh1Y0dRcmFsSXhSVVZyV1N0UVRtbEZWVm8zTjFaeGRHOW1XVWczWmxsd01uaDFaR1U0SzB4b01tWjJjM05aVTI5dlZ6VkpPSGszUm0wMGNERTBUalZDT0Z4dU1HcFJkalkzVVZBd1pFRldVa1ZoVDNWd1l6bFNjSFJDZGtOTVNWQXlUV294ZUdGNmRDOVFaRkpYVEdOeU15OVdabmRxYURkU1JIUTNSSEJMUW5aSmJGeHVSSGhpUm1ocldUVk1ZVkJDVG1Ock5WVldhVVUwYjJKRU5saEZORVJ3YzFKVlRXUkliWG81ZG5ocVdVRTVabXBDUlRCMmEyNURUVU5PZUdwdU5HSlpLMXh1Vm1oUWJFTTVRemcyTTFsMk5IRXZUa3R1Tkd4d2NrbEpWVnBITnpabVduTkZZV1JFY0hjd2FrazRRbVJDVkc1UGR6aFZNR3RsTkZKSmVFTmpUblJ2VjF4dWRuZDNNRmhSVlVObldVVkJlREZPY1ZrNFFtWmFibGNyV25SWFZHWkNhVXhVVW1nelFVeFRTR3R6U1RWbWJsZHZXa05ZTVVkdWJ6azBZbTVJUW10U1VWeHVPR1JUZGpka1FTdHNSbUk0YzBNeFlqRlVLekZTVjJ3MGRFYzVhbmRvU2xscVUxTnJVM1JRVmxGRVVqZERSSGQzYkdSRFZrd3pZMm92TWxwYWFrNHpaRnh1Um5VMllsVm5ibTlOWVRsbVZFWjZjbWsxZVRseU4yOXZZa3hLT1VORFFXWnRSMmwxU0hkNU5sUnJObGxxYkhCcFQyUndObE00YzBObldVVkJObmhrY1Z4dWMzTm5PRXBCVDNOV1JHMURObFZITDBsWE1WUk9UVnBHWm04d1RuSkZVbkY2UW1GUWVVVlVWR1pwUVVJNVdtZzFXa1Z1SzJGd2JIcHZWMHQ2TmpCU1ExeHVMMmN3VVRselkwVnVTM2t2YXpjMGFpdE1SblpVTjBoT01TOUVVV3d3TDBWaWRrVmpRakIyYVZSWWMzQkJWVTFhVXpsWGMweGFUU3RhYTI1VVFUTTVXbHh1YUVoeWVXUlJVbm81UTI5aU1reFBWVmhsUjJOeFkzb3ZSME5IYm5SdlZXVjVSbFJLYUVRNFEyZFpRbWxpUnpCdVZHNUhUa2hYZW10VFIyWnZTMmhLTTF4dVFXcExXVGxaZGxGVGRtMXhNbEo0UzFBelpqRkhRa2RCWVZsVEswMXVUM0I0YWxWTkx5OTNNbk5ZUm1FMlZISnJXazh6TUd4WE1GWTBOemRzYzB4MGNseHVSRzlJVm5SU05HazRkMk5vWms0NFkzbDJPSFpxWlhkSWFrSnRRamx1Wm1GbUx6TlJSamRhUVN0dVJHSlBla3hSU1VwcFJuTnBNazQxZFVSWldqQjRVMXh1Y2t4WU1TOVJiblEyZERsdWR6TmxibE0xZFVJeWQwdENaMEUwUzFKbWMweGliSGRSVWtKb04yNXpMMnBrTVVNNWQweDRhMGwyTldReWFsVjRiVTVqTjF4dVpXSmlVMDVZWkZFelp6QlhORUpyV0U5cVUxQnRXa3BJTTAxeWRVNXliMHBsWW5acVVYVnNRV1lyYVVrNFNXdElkamhuV1hKR2VEZExNVzRyUkRWTk5GeHVibmd6YjJORmJVVlZNM2xhZWpCaWVVdGxhRWMxVUVWcE9EVkZMelU0TmpkelVVNUJSWFJVUVU1M01rbElRa3BJVTFJemVTdHJSWE56VjBZM1RHTXhNVnh1UlhSMmRFRnZSMEZhVDNGdlRUUk9hV1pVYzAxNWExVTJObnBVYkZZNFlrVnFkVlZEZG10SFRDOVZUbXhZYkU5V2FUTk9UR3BSVUdGQ1EwMHpjRWQ0WkZ4dVpraFFXVEZHUVRobFVHOXBTbmx6VlRJMFF6QlVlVFJHTmtGbk9YbFZSalpIVVVsM1FVRllPRmhtWlhNM09TdENjVGRNUVZKekwwSk9hbVJTTjBwRFIxeHVXVnBLZGpCSGJqbDFNamh1VEhSeWN6aDVZMVYxUWs5eFVWaHdiVGhhTlZOeFducG5iemhCUTFCM2NsZEpSVmxLY2xGRlBWeHVMUzB0TFMxRlRrUWdVbE5CSUZCU1NWWkJWRVVnUzBWWkxTMHRMUzFjYmlKOSJ9LHsiaWQiOiIyZGJmOGIwMzI5MmYiLCJmdW5jdGlvbiI6ImdlblNpZ25lZENlcnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy90bHMueWFtbDo3NCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiNmJhODRlNzU5YWRmIiwiYjhlMDE0MGQyZjUxIiwiOWI4NWVmNGY1YWI5Il0sInJldmlzaW9ucyI6WyJjNGRiN2QxOGNlMzUxIiwiMjY1NTdjY2MwZjhiMSJdLCJhcmdzIjoiNjkwMmM2NGFkMDZlNzU5MjdhMDIyNzFlYTI3NWVkYjQ0NWVkMTc4ODNhZTk3NTA2YTE5OTAzMTRkOWQzNDRmMCIsInZhbHVlIjoiZXlKRFpYSjBJam9pTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0WEc1TlNVbEVUMVJEUTBGcFIyZEJkMGxDUVdkSlVrRk9WbHBwT0VFMEsyMTFSVUl3ZURaeFZsWTJUbEZyZDBSUldVcExiMXBKYUhaalRrRlJSVXhDVVVGM1hHNUdSRVZUVFVKQlIwRXhWVVZCZUUxS1lrZFdhMW95Vm5sTVYwNW9UVUkwV0VSVVNUTk5SRVYzVFdwRk5VMTZZM2xPYkc5WVJGUk5NazFVU1hwTlJFVTFYRzVOZW1ONVRteHZkMGhFUldGTlFtZEhRVEZWUlVGNFRWSlpiVGwyWVROTmRWcFlhR2hpV0VKeldsTTFkbU50WTNkblowVnBUVUV3UjBOVGNVZFRTV0l6WEc1RVVVVkNRVkZWUVVFMFNVSkVkMEYzWjJkRlMwRnZTVUpCVVVOdGVqVklaRlJzYnpGSVUxcHhOekpXTlcxS01XaHdlbkUwV0VOVGRWcFFXV0ZGYTAwM1hHNHJPVmxQVXpOdE9ETTBRbkJMTW5Wc05VbzVNVU5RTDJsb1JEZElSMXBOVFdNdk5GRnpRbm92YW01d09HVjZUM0V6TUZFcmVYazFXVmRhYm1oMWVVbEhYRzVhZFhSa0wzaHpURU5yU1hGb2QwNUtUSGhRWWpBcmQzZHhkMDlYY1hsdGRqRnZWV1pZWlRObFJrZHlkRkpPU0ZoaVVqVmpkbmRNS3k5U0swdE9LMVJqWEc0M00wTkpNVU5ZWldVNU4xaG5VemxXYjJ4ak4yZHpWRUUzZFcxalZFcHphVVp3UVcxak9UUnVRelJZV1VkbFdYQkNlRUZETjNsc1MwcDRZbGx6UjNFd1hHNUZjamh1Y2psalFVcFRjbkpOTDNGMk1FRjZTRmxWTVVRd2NFTnVUVWRvUVdoVlFtdEhLM1pyUmxkUk55dFhOMVZPUVdkUlRHRktZamxXTkVoWlJYWnBYRzV5Y0doelIzRXpXakJrT0ZoUVpVZDVaelk0VDJOSWVEUldaV1J3ZHpGbFRqVXdTM0JYTmpCR1pISjJWbGx0UVd4QlowMUNRVUZIYW1acVFqaE5RVFJIWEc1Qk1WVmtSSGRGUWk5M1VVVkJkMGxHYjBSQlpFSm5UbFpJVTFWRlJtcEJWVUpuWjNKQ1owVkdRbEZqUkVGUldVbExkMWxDUWxGVlNFRjNTWGRFUVZsRVhHNVdVakJVUVZGSUwwSkJTWGRCUkVGbVFtZE9Wa2hUVFVWSFJFRlhaMEpTZEZobWQxWm5ZbEJVZW5VMmFYbE1Zek5FY1ZGRWJHRnRXalpxUVdOQ1owNVdYRzVJVWtWRlJsUkJWR2RvUm1saU1qbHlZM2sxYkdWSFJuUmpSM2hzVEcwNWVWcDZRVTVDWjJ0eGFHdHBSemwzTUVKQlVYTkdRVUZQUTBGUlJVRldkVzFsWEc1dldqRnNiRFYwYTJWWWJVbDZNbU51YzFaTlVqSnRaVGhFZUZGTVpua3dTVE5ZV0RsQ1lXOUVaVGdyVm5CdU9UUXZjemxTTjJVeWNGTjNTRzVFTm1sRlhHNXFRbnA1VldGNk55dHhPRWhETmlzeGRGcHFRVVpyWVhWdFZXUmtRVzFxVjNOVU1WRllUU3RHTTIxMGJtYzRXV2wzYm1GMVdHaFBObWxLTlcwNFpGSlRYRzVuWWtwUmMwTkdhMUJOU1dWdlYyeFpOeTh5ZVRjME9ITjVTM1ZUZW1Ga1JHeDFPVE0yV0U5VGIySkRRbk50VUhKR1NGTnVVbkJZVmpGWE1VTXdTMnhsWEc1MmMxRk5TekZUSzI0clR5dHBielJSVW5kbVJrYzFjM2czV1dKWFNHZHNiRU5yUjFkR09ESjJRVVprYzI1M1dVOHhXUzl3V0VaV1REaGFkbGRvTUcxVFhHNHJURVpKVjNoQ1FqSkdkVUl5ZDIxU1dWVkdhRmN5WjNJNWFYRTJTM2xDVkdsRU9URjFlVVJSZG5CbFRucDVXVmhzYW5BM1pXRTFhMjVXTW5JNFFYcElYRzVVZVM5c1FVc3JWakkyV0RCMFVrSjFXbWM5UFZ4dUxTMHRMUzFGVGtRZ1EwVlNWRWxHU1VOQlZFVXRMUzB0TFZ4dUlpd2lTMlY1SWpvaUxTMHRMUzFDUlVkSlRpQlNVMEVnVUZKSlZrRlVSU0JMUlZrdExTMHRMVnh1VFVsSlJYQkJTVUpCUVV0RFFWRkZRWEJ6SzFJelZUVmhUbEl3YldGMU9XeGxXbWxrV1dGak5uVkdkMnR5YlZReVIyaEtSRTh2ZGxkRWEzUTFkazRyUVZ4dVlWTjBjbkJsVTJaa1VXb3ZORzlSSzNoNGJWUkVTRkFyUlV4Qll5ODBOVFptU0hONmNYUTVSVkJ6YzNWWFJtMWFOR0p6YVVKdFluSllaamhpUTNkd1ExeHVTMjlqUkZOVE9GUXlPVkJ6VFV0elJHeHhjM0J5T1dGR1NERXpkRE5vVW5FM1ZWUlNNVEl3WlZoTU9FTXZkakJtYVdwbWF6TlBPWGRwVGxGc00yNTJaVnh1TVRSRmRsWmhTbGhQTkV4RmQwODNjRzVGZVdKSmFHRlJTbTVRWlVwM2RVWXlRbTV0UzFGalVVRjFPSEJUYVdOWE1reENjWFJDU3k5S05pOVlRVU5WY1Z4dU5ucFFObkk1UVUxNE1rWk9VVGxMVVhCNlFtOVJTVlpCV2tKMmNqVkNWbXRQTDJ4MU1VUlJTVVZETW1sWEwxWmxRakpDVERSeE5sbGlRbkYwTW1SSVpseHVSbm96YUhOdlQzWkVia0k0WlVaWWJtRmpUbGhxWldSRGNWWjFkRUpZWVRjeFYwcG5TbEZKUkVGUlFVSkJiMGxDUVVKb2JETk1Xa3hQZG5SM2VEUnJNVnh1WlZwcFZ6TXhTVVZ3VW5sSk9GbzJSMU56TmxkYVJHOVhVa0ZGTUZCa2NVaHpRamQ0ZVVZeGNuVnVlbWxOTldJNFl6ZG5iMUFyT0NzeVpXRjZPRFZJV0Z4dVZUUm1OR1I0Tm1waFJGcHpMMnh5VTNoRFUxWmxPREJITmxvNFIySkllWEJaTDAxWVlYbzBaR2RwUTFKa2QySktVa2t5V21aRkwzQktka0p1UTNnNFJGeHVlVzR6YjNCdE5rWlhZamhFSzNoeGVtbENWSFI0ZFRSbWIxVjVTbmx2VVdGbFZIUjVkekZ4TkcxNFQxUkhjbVJuV0VNclkwaDRhVGt5U1ZNNE9IRkRURnh1YkVFdlNIWTFMek5vY3pSdFVsbHZiSGxJV1RONmVtRkRPR3czZUhKeE9ITnZiakF4YVN0SGVVbzBNamRUU1cxWFpsbEZSMjVMZWpGSE5FOWFRM2xwSzF4dVUycFJSVTF1WjBSdFpXVkhOREV6VGl0dmRHbE5NVFppVUd3elIybFVZVzh3ZWpsVGMwNUNiSFJpUVZsNE4yUmljbFZsWmtoRmFFdFhjMUl4VUhCU1UxeHVXVXREYWxwSVRVTm5XVVZCTVU5RlkzaDJVVEY2VFc5WWVXNXJVMk4xVVZGWGRYbzBTMElyYzNsTVMwNVZUM04wV21SYVQxaHJSWE0wVUZCbE9HNVVUMXh1YjBKWFJHRlNRMVZxUXpJeU1tcHlMMjF4YWxJd1YxazFTVmtyT1dkak1YQjVZV040V21GclJ5dDZTazl5ZERaR1ZXUnZibVJ1WWtkWlptMW5hbTVFUVZ4dVJFZFJSRFUwUW5KMk5sZG9PRTlYZFRGeFRVazNiRXBSVlZNMkwwMUZUVUpCUzJSbVdXbFhRa2g2TjBkdVdtTXdVelp3VjFCRWMwTm5XVVZCZVVwdFVseHVWV1p3UzBWWVlVcG9kWFJUYUZSVlpUUlRaM0oyWjFWTWJtUnhNWGxqTkROaldtNUhkbFpDWkhWTk9GTlJTa2czV0VWR2VqUkNTMlF4YWsxQ1FtUlFaRnh1S3k4dmFIcG9UMXB6U1RjeVpGbHNSR2RXYTBJMmJrcG5WbEkyY1VrelUxcFBSM05HTDNVemFXUTJaVkE0TlM4elNtbGFRMUJVZVUxUVVWUXJlbkozT0Z4dU9GQnNOU3RMV0c1M1kwNWxORzlhYmxVeFpWRjJSV2t2V0Zkd2JFaHpWMjk1TUhKRE4zZzRRMmRaUlVGMWMxVnBkRlk1ZG10R1VrTXlWVFoxU2tGVU5seHVXVWgzUjBsV1dHaENNV2swWVdGV1kyVkVkVEZIUkdOQmFFRkZVM1Y0UWtka1QyUk1SM3BSUkRCS1ZWQkdOWEZ3ZUZkNVYxbGhlbHBPVW5acGRsYzJWMXh1WjA5cWFXbDJibTlsVWpKcVRWRk9hMWgyVFZOeGJtNDVRbVJ4TkhocFFXZE1kamRWSzJocFR6aEdPRWR1VFRnelVGaE9aa1UxUlN0cVIzVkRURWh4YzF4dU9UUkVhRk0zTDNnNFNreHZUMVF4TDBWV0wwdE9lRGhEWjFsQ2IyeFhabTFVV1N0QlR6QlVTVk55Wm1wTGVXSkhWRXRPUW14dEwxRkNUVGQ1VURock5GeHVUMDkzWTJ3eVNFWnJSeTgzY1dsQ1lXOVBWa0V4V0ZCck1GRkxabVo1Tkd0NUszUXhMMVpKVEdOMk1tSnRZM3BSUTNjcmMyODJWVVoxT0RoSldGTnVhMXh1SzBOa1VVZGpXVkZxUWxCSkswbFdjVXBzWjNsb1VHRTBaVmh2TDFodVUwaFVaMjlDVlV3elltb3phRkZ6WWtnNVExcEpNRVk1YkhSWmNVMUdkMEpsV1Z4dWNGbHRjMFZSUzBKblVVTjZUVGd5Y25WWlIxWk9ZbU5RTUdRNGVtdzBSa2hEZFRJd1JVaHVXRk15T0hKTlQxaEZTMU0zT0dOcWMzQkVSVzV1TXk5cGVseHVkM2QyU0RZd05IUkZaMjF0V1RSck5YaENRakJpYlc1V1VHOTBUa3REVWt4UlkzVmhZMDFDYkdkVWRFRkNOSFZvVm0xMFMyRkllVGxwUmtWNlZEZzBjVnh1VFZNeWFWRlJOV2hNU0djNFZ6TnRlR3B6Ym1zNFMwNWFUR1J0YUVobFVtY3hRa0pQZDNwT1QwdDFZVTgwYTBWak55czRSbVZuUFQxY2JpMHRMUzB0UlU1RUlGSlRRU0JRVWtsV1FWUkZJRXRGV1MwdExTMHRYRzRpZlE9PSJ9XX0=
  .random.feeds-tls_tls.key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoiZmVlZHMtdGxzIiwia2V5IjoidGxzLmtleSIsInJlc3VsdHMiOlt7ImlkIjoiYzJjODhlY2Y5ZDFiIiwiZnVuY3Rpb24iOiJnZW5DQSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjNmM0ZTUwMjQyYTkiLCI1ZWNjMTdjMTU5YzYiLCI3MzJjMDkxOTdlNTEiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTAiLCIyNjU1N2NjYzBmOGIwIl0sImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJYcERRMEZtZFdkQmQwbENRV2RKVVU1Tk9UaGpXWG93UWpoaU9UaGtPR1JJZW5OWlJtcEJUa0puYTNGb2EybEhPWGN3UWtGUmMwWkJSRUZWWEc1TlVrbDNSVUZaUkZaUlVVUkZkMnh6V2xkU2JscFlTWFJaTWtWM1NHaGpUazFxWTNkTlZFRjVUVlJyZWs1NlJUTlhhR05PVFhwWmVFMXFUWGROVkd0NlhHNU9la1V6VjJwQlZVMVNTWGRGUVZsRVZsRlJSRVYzYkhOYVYxSnVXbGhKZEZreVJYZG5aMFZwVFVFd1IwTlRjVWRUU1dJelJGRkZRa0ZSVlVGQk5FbENYRzVFZDBGM1oyZEZTMEZ2U1VKQlVVTXpRemcwTnpOdlRXaFhVVWh2UWtWTGJHNDBjVlppYkN0dGFuY3lOMWxEZFZGYWVGaDRSVWd3T0ZwWmJEbHZjSGRTWEc1SmJsRnlRbUZqUTJ0YVZWVnRNSFpWU21oQ056bGxhM0p3YXpSamFWcEJZMmRYYVhvMlJrWkNWRFpyYVdoUE9HOWxRakJNTm5KellYUjZOVEV2U1cxaFhHNDRVRlo1ZEhGdVZqRmFNR1ZsUjNCcVlrNVJXSEJyTUU4MVRUWTVSUzg0YUZOUGJFWXJPR0ZaTUd0TWFuUXpkbEpTVURGVWFYZEpWa3BsTTA5MVJYZERYRzVWYzJ4MGIyZE5NVVZtU0M5blJVcE9lVzgxYzFWeFZFeDVNM0UyZUZkVlJUVnFWVlJqYjNOSVlTOTNVV3RUV21oT1JIWkNSalJCTm1wSFFVcFZTVzk1WEc1a1RVWjBaM1EyWnpKNGFHeE1WM0EzUTNONE4zUmxLMFpOU0ZneFdGWnRlblZrTVhKa1VHNDNURTh3ZGtkcVlWVXZjMGxaWjFSU2JrRlpUekZzTmtSWVhHNXlWbUkxWmk5d1RtaE9lVmhOVWpkdWMzVnlRbW94T0VONVdGUnJja1l2ZUd0R1RERkJaMDFDUVVGSGFsbFVRbVpOUVRSSFFURlZaRVIzUlVJdmQxRkZYRzVCZDBsRGNFUkJaRUpuVGxaSVUxVkZSbXBCVlVKblozSkNaMFZHUWxGalJFRlJXVWxMZDFsQ1FsRlZTRUYzU1hkRWQxbEVWbEl3VkVGUlNDOUNRVlYzWEc1QmQwVkNMM3BCWkVKblRsWklVVFJGUm1kUlZXSldNemhHV1VkNk1EZzNkVzl6YVROT2R6WnJRVFZYY0cxbGIzZEVVVmxLUzI5YVNXaDJZMDVCVVVWTVhHNUNVVUZFWjJkRlFrRkZWR0pxVFVwWlpuRTRTSFVyVm5admJXUTVTblkwZDNOT1IyeHBLemgzWjFnM1NqUTVjVW80VUdsTFpGSTRUMFZtZGs5WlVUVXlYRzVvWlRKb1psWklTVEJOY1hWRFFYVTFLMlpOZDJKaksyOUpNRE5KYURaUE1ITXdUblV6U1haVlJtZHJLMmhqT1hwd2JUZE5lQ3R2VDBKMVNVbzNUWEYzWEc1VldIZGxLMEUzWXpsNldIUTFNMVo1YTNsTmJUZ3lVSFIzZVd0WlYxVlRjSE4xWWtkYUswbHVVblpGVTBkVE9WcHZOa2xIUlVWR2JqSlBUVXB3WVc1YVhHNVNkMUUyTVcxQlZITnhVa3N2TUcwMVdYbHBkRU5tUlZabFZreDFURFZLTTJoTmRXaG9lVXgxWVd4aFdreHZRek0yVnpnd1REaFJOa1poY1RKU1RFRXhYRzV4V1V0NmNVTXljM0V5VVZFNWFrOXRhMlZGYm5wWFpuVnpORlIxT1VGNVUzbzJTbXhOYms5dFZVMWFRbFExUTNvMU0xRk9VMWRLU1dzMlZuVmpaM2h5WEc0NWRGRlJhMlZHWm5oV2VVWndNa3dyWlVGblluQnJaMVpJUzNOYVdWY3dQVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlc5blNVSkJRVXREUVZGRlFYUjNkazlQT1RaRVNWWnJRalpCVWtOd1dpdExiRmMxWm5Cdk9FNTFNa0Z5YTBkalZqaFNRamxRUjFkS1ptRkxZMXh1UlZOS01FdDNWMjVCY0VkV1JrcDBUREZEV1ZGbEwxaHdTelphVDBoSmJWRklTVVp2Y3l0b1VsRlZLM0JKYjFSMlMwaG5aRU1yY1RkSGNtTXJaR1o1U2x4dWJYWkVNV055WVhBeFpGZGtTRzVvY1ZreWVsVkdObHBPUkhWVVQzWlNVQzlKVldwd1VtWjJSMjFPU2tNME4yUTNNRlZVT1ZVMGMwTkdVMWgwZW5Kb1RWeHVRV3hNU21KaFNVUk9Va2g0THpSQ1ExUmpjVTlpUmt0cmVUaDBOblZ6Vm14Q1Qxa3hSVE5MVEVJeWRqaEZTa1Z0V1ZSUk4zZFNaVUZQYjNoblExWkRTMXh1VFc1VVFtSlpUR1Z2VG5OWldsTXhjV1YzY2sxbE4xaDJhRlJDTVRsV01WcHpOMjVrWVROVU5TdDVlblJNZUc4eWJGQTNRMGRKUlRCYWQwZEVkRnBsWjF4dU1UWXhWeXRZTHpaVVdWUmpiSHBGWlRVM1RIRjNXVGxtUVhOc01EVkxlR1k0V2tKVE9WRkpSRUZSUVVKQmIwbENRVVF5YVUxUlFVSnlWaXR0U3pkcmJWeHVOMmhZT0dkV2NFNW1kRWRFWVRWc1JFTlpaMjB6WTBZNGVuUTFkVkptZUZOeE5FRjBaa3haWW5kb09XZFROMVpVYTFKWVR6a3dMekV2YkhkbVRrUXZlRnh1Y0dRcmFsSXhSVVZyV1N0UVRtbEZWVm8zTjFaeGRHOW1XVWczWmxsd01uaDFaR1U0SzB4b01tWjJjM05aVTI5dlZ6VkpPSGszUm0wMGNERTBUalZDT0Z4dU1HcFJkalkzVVZBd1pFRldVa1ZoVDNWd1l6bFNjSFJDZGtOTVNWQXlUV294ZUdGNmRDOVFaRkpYVEdOeU15OVdabmRxYURkU1JIUTNSSEJMUW5aSmJGeHVSSGhpUm1ocldUVk1ZVkJDVG1Ock5WVldhVVUwYjJKRU5saEZORVJ3YzFKVlRXUkliWG81ZG5ocVdVRTVabXBDUlRCMmEyNURUVU5PZUdwdU5HSlpLMXh1Vm1oUWJFTTVRemcyTTFsMk5IRXZUa3R1Tkd4d2NrbEpWVnBITnpabVduTkZZV1JFY0hjd2FrazRRbVJDVkc1UGR6aFZNR3RsTkZKSmVFTmpUblJ2VjF4dWRuZDNNRmhSVlVObldVVkJlREZPY1ZrNFFtWmFibGNyV25SWFZHWkNhVXhVVW1nelFVeFRTR3R6U1RWbWJsZHZXa05ZTVVkdWJ6azBZbTVJUW10U1VWeHVPR1JUZGpka1FTdHNSbUk0YzBNeFlqRlVLekZTVjJ3MGRFYzVhbmRvU2xscVUxTnJVM1JRVmxGRVVqZERSSGQzYkdSRFZrd3pZMm92TWxwYWFrNHpaRnh1Um5VMllsVm5ibTlOWVRsbVZFWjZjbWsxZVRseU4yOXZZa3hLT1VORFFXWnRSMmwxU0hkNU5sUnJObGxxYkhCcFQyUndObE00YzBObldVVkJObmhrY1Z4dWMzTm5PRXBCVDNOV1JHMURObFZITDBsWE1WUk9UVnBHWm04d1RuSkZVbkY2UW1GUWVVVlVWR1pwUVVJNVdtZzFXa1Z1SzJGd2JIcHZWMHQ2TmpCU1ExeHVMMmN3VVRselkwVnVTM2t2YXpjMGFpdE1SblpVTjBoT01TOUVVV3d3TDBWaWRrVmpRakIyYVZSWWMzQkJWVTFhVXpsWGMweGFUU3RhYTI1VVFUTTVXbHh1YUVoeWVXUlJVbm81UTI5aU1reFBWVmhsUjJOeFkzb3ZSME5IYm5SdlZXVjVSbFJLYUVRNFEyZFpRbWxpUnpCdVZHNUhUa2hYZW10VFIyWnZTMmhLTTF4dVFXcExXVGxaZGxGVGRtMXhNbEo0UzFBelpqRkhRa2RCWVZsVEswMXVUM0I0YWxWTkx5OTNNbk5ZUm1FMlZISnJXazh6TUd4WE1GWTBOemRzYzB4MGNseHVSRzlJVm5SU05HazRkMk5vWms0NFkzbDJPSFpxWlhkSWFrSnRRamx1Wm1GbUx6TlJSamRhUVN0dVJHSlBla3hSU1VwcFJuTnBNazQxZFVSWldqQjRVMXh1Y2t4WU1TOVJiblEyZERsdWR6TmxibE0xZFVJeWQwdENaMEUwUzFKbWMweGliSGRSVWtKb04yNXpMMnBrTVVNNWQweDRhMGwyTldReWFsVjRiVTVqTjF4dVpXSmlVMDVZWkZFelp6QlhORUpyV0U5cVUxQnRXa3BJTTAxeWRVNXliMHBsWW5acVVYVnNRV1lyYVVrNFNXdElkamhuV1hKR2VEZExNVzRyUkRWTk5GeHVibmd6YjJORmJVVlZNM2xhZWpCaWVVdGxhRWMxVUVWcE9EVkZMelU0TmpkelVVNUJSWFJVUVU1M01rbElRa3BJVTFJemVTdHJSWE56VjBZM1RHTXhNVnh1UlhSMmRFRnZSMEZhVDNGdlRUUk9hV1pVYzAxNWExVTJObnBVYkZZNFlrVnFkVlZEZG10SFRDOVZUbXhZYkU5V2FUTk9UR3BSVUdGQ1EwMHpjRWQ0WkZ4dVpraFFXVEZHUVRobFVHOXBTbmx6VlRJMFF6QlVlVFJHTmtGbk9YbFZSalpIVVVsM1FVRllPRmhtWlhNM09TdENjVGRNUVZKekwwSk9hbVJTTjBwRFIxeHVXVnBLZGpCSGJqbDFNamh1VEhSeWN6aDVZMVYxUWs5eFVWaHdiVGhhTlZOeFducG5iemhCUTFCM2NsZEpSVmxLY2xGRlBWeHVMUzB0TFMxRlRrUWdVbE5CSUZCU1NWWkJWRVVnUzBWWkxTMHRMUzFjYmlKOSIsIm91dHB1dCI6IkxTMHRMUzFDUlVkSlRpQlNVMEVnVUZKSlZrRlVSU0JMUlZrdExTMHRMUXBOU1VsRmNFRkpRa0ZCUzBOQlVVVkJjSE1yVWpOVk5XRk9VakJ0WVhVNWJHVmFhV1JaWVdNMmRVWjNhM0p0VkRKSGFFcEVUeTkyVjBScmREVjJUaXRCQ21GVGRISndaVk5tWkZGcUx6UnZVU3Q0ZUcxVVJFaFFLMFZNUVdNdk5EVTJaa2h6ZW5GME9VVlFjM04xVjBadFdqUmljMmxDYldKeVdHWTRZa04zY0VNS1MyOWpSRk5UT0ZReU9WQnpUVXR6Ukd4eGMzQnlPV0ZHU0RFemRETm9VbkUzVlZSU01USXdaVmhNT0VNdmRqQm1hV3BtYXpOUE9YZHBUbEZzTTI1MlpRb3hORVYyVm1GS1dFODBURVYzVHpkd2JrVjVZa2xvWVZGS2JsQmxTbmQxUmpKQ2JtMUxVV05SUVhVNGNGTnBZMWN5VEVKeGRFSkxMMG8yTDFoQlExVnhDalo2VURaeU9VRk5lREpHVGxFNVMxRndla0p2VVVsV1FWcENkbkkxUWxaclR5OXNkVEZFVVVsRlF6SnBWeTlXWlVJeVFrdzBjVFpaWWtKeGRESmtTR1lLUm5vemFITnZUM1pFYmtJNFpVWllibUZqVGxocVpXUkRjVloxZEVKWVlUY3hWMHBuU2xGSlJFRlJRVUpCYjBsQ1FVSm9iRE5NV2t4UGRuUjNlRFJyTVFwbFdtbFhNekZKUlhCU2VVazRXalpIVTNNMlYxcEViMWRTUVVVd1VHUnhTSE5DTjNoNVJqRnlkVzU2YVUwMVlqaGpOMmR2VUNzNEt6SmxZWG80TlVoWUNsVTBaalJrZURacVlVUmFjeTlzY2xONFExTldaVGd3UnpaYU9FZGlTSGx3V1M5TldHRjZOR1JuYVVOU1pIZGlTbEpKTWxwbVJTOXdTblpDYmtONE9FUUtlVzR6YjNCdE5rWlhZamhFSzNoeGVtbENWSFI0ZFRSbWIxVjVTbmx2VVdGbFZIUjVkekZ4TkcxNFQxUkhjbVJuV0VNclkwaDRhVGt5U1ZNNE9IRkRUQXBzUVM5SWRqVXZNMmh6TkcxU1dXOXNlVWhaTTNwNllVTTRiRGQ0Y25FNGMyOXVNREZwSzBkNVNqUXlOMU5KYlZkbVdVVkhia3Q2TVVjMFQxcERlV2tyQ2xOcVVVVk5ibWRFYldWbFJ6UXhNMDRyYjNScFRURTJZbEJzTTBkcFZHRnZNSG81VTNOT1FteDBZa0ZaZURka1luSlZaV1pJUldoTFYzTlNNVkJ3VWxNS1dVdERhbHBJVFVObldVVkJNVTlGWTNoMlVURjZUVzlZZVc1clUyTjFVVkZYZFhvMFMwSXJjM2xNUzA1VlQzTjBXbVJhVDFoclJYTTBVRkJsT0c1VVR3cHZRbGRFWVZKRFZXcERNakl5YW5JdmJYRnFVakJYV1RWSldTczVaMk14Y0hsaFkzaGFZV3RISzNwS1QzSjBOa1pWWkc5dVpHNWlSMWxtYldkcWJrUkJDa1JIVVVRMU5FSnlkalpYYURoUFYzVXhjVTFKTjJ4S1VWVlROaTlOUlUxQ1FVdGtabGxwVjBKSWVqZEhibHBqTUZNMmNGZFFSSE5EWjFsRlFYbEtiVklLVldad1MwVllZVXBvZFhSVGFGUlZaVFJUWjNKMloxVk1ibVJ4TVhsak5ETmpXbTVIZGxaQ1pIVk5PRk5SU2tnM1dFVkdlalJDUzJReGFrMUNRbVJRWkFvckx5OW9lbWhQV25OSk56SmtXV3hFWjFaclFqWnVTbWRXVWpaeFNUTlRXazlIYzBZdmRUTnBaRFpsVURnMUx6TkthVnBEVUZSNVRWQlJWQ3Q2Y25jNENqaFFiRFVyUzFodWQyTk9aVFJ2V201Vk1XVlJka1ZwTDFoWGNHeEljMWR2ZVRCeVF6ZDRPRU5uV1VWQmRYTlZhWFJXT1haclJsSkRNbFUyZFVwQlZEWUtXVWgzUjBsV1dHaENNV2swWVdGV1kyVkVkVEZIUkdOQmFFRkZVM1Y0UWtka1QyUk1SM3BSUkRCS1ZWQkdOWEZ3ZUZkNVYxbGhlbHBPVW5acGRsYzJWd3BuVDJwcGFYWnViMlZTTW1wTlVVNXJXSFpOVTNGdWJqbENaSEUwZUdsQloweDJOMVVyYUdsUE9FWTRSMjVOT0ROUVdFNW1SVFZGSzJwSGRVTk1TSEZ6Q2prMFJHaFROeTk0T0VwTWIwOVVNUzlGVmk5TFRuZzRRMmRaUW05c1YyWnRWRmtyUVU4d1ZFbFRjbVpxUzNsaVIxUkxUa0pzYlM5UlFrMDNlVkE0YXpRS1QwOTNZMnd5U0VaclJ5ODNjV2xDWVc5UFZrRXhXRkJyTUZGTFptWjVOR3Q1SzNReEwxWkpUR04yTW1KdFkzcFJRM2NyYzI4MlZVWjFPRGhKV0ZOdWF3b3JRMlJSUjJOWlVXcENVRWtyU1ZaeFNteG5lV2hRWVRSbFdHOHZXRzVUU0ZSbmIwSlZURE5pYWpOb1VYTmlTRGxEV2trd1JqbHNkRmx4VFVaM1FtVlpDbkJaYlhORlVVdENaMUZEZWswNE1uSjFXVWRXVG1KalVEQmtPSHBzTkVaSVEzVXlNRVZJYmxoVE1qaHlUVTlZUlV0VE56aGphbk53UkVWdWJqTXZhWG9LZDNkMlNEWXdOSFJGWjIxdFdUUnJOWGhDUWpCaWJXNVdVRzkwVGt0RFVreFJZM1ZoWTAxQ2JHZFVkRUZDTkhWb1ZtMTBTMkZJZVRscFJrVjZWRGcwY1FwTlV6SnBVVkUxYUV4SVp6aFhNMjE0YW5OdWF6aExUbHBNWkcxb1NHVlNaekZDUWs5M2VrNVBTM1ZoVHpSclJXTTNLemhHWldjOVBRb3RMUzB0TFVWT1JDQlNVMEVnVUZKSlZrRlVSU0JMUlZrdExTMHRMUT09In0seyJpZCI6IjJkYmY4YjAzMjkyZiIsImZ1bmN0aW9uIjoiZ2VuU2lnbmVkQ2VydCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjc0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyI2YmE4NGU3NTlhZGYiLCJiOGUwMTQwZDJmNTEiLCI5Yjg1ZWY0ZjVhYjkiXSwicmV2aXNpb25zIjpbImM0ZGI3ZDE4Y2UzNTEiLCIyNjU1N2NjYzBmOGIxIl0sImFyZ3MiOiI2OTAyYzY0YWQwNmU3NTkyN2EwMjI3MWVhMjc1ZWRiNDQ1ZWQxNzg4M2FlOTc1MDZhMTk5MDMxNGQ5ZDM0NGYwIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVQxUkRRMEZwUjJkQmQwbENRV2RKVWtGT1ZscHBPRUUwSzIxMVJVSXdlRFp4VmxZMlRsRnJkMFJSV1VwTGIxcEphSFpqVGtGUlJVeENVVUYzWEc1R1JFVlRUVUpCUjBFeFZVVkJlRTFLWWtkV2Exb3lWbmxNVjA1b1RVSTBXRVJVU1ROTlJFVjNUV3BGTlUxNlkzbE9iRzlZUkZSTk1rMVVTWHBOUkVVMVhHNU5lbU41VG14dmQwaEVSV0ZOUW1kSFFURlZSVUY0VFZKWmJUbDJZVE5OZFZwWWFHaGlXRUp6V2xNMWRtTnRZM2RuWjBWcFRVRXdSME5UY1VkVFNXSXpYRzVFVVVWQ1FWRlZRVUUwU1VKRWQwRjNaMmRGUzBGdlNVSkJVVU50ZWpWSVpGUnNiekZJVTFweE56SldOVzFLTVdod2VuRTBXRU5UZFZwUVdXRkZhMDAzWEc0ck9WbFBVek50T0RNMFFuQkxNblZzTlVvNU1VTlFMMmxvUkRkSVIxcE5UV012TkZGelFub3ZhbTV3T0dWNlQzRXpNRkVyZVhrMVdWZGFibWgxZVVsSFhHNWFkWFJrTDNoelRFTnJTWEZvZDA1S1RIaFFZakFyZDNkeGQwOVhjWGx0ZGpGdlZXWllaVE5sUmtkeWRGSk9TRmhpVWpWamRuZE1LeTlTSzB0T0sxUmpYRzQzTTBOSk1VTllaV1U1TjFoblV6bFdiMnhqTjJkelZFRTNkVzFqVkVwemFVWndRVzFqT1RSdVF6UllXVWRsV1hCQ2VFRkROM2xzUzBwNFlsbHpSM0V3WEc1RmNqaHVjamxqUVVwVGNuSk5MM0YyTUVGNlNGbFZNVVF3Y0VOdVRVZG9RV2hWUW10SEszWnJSbGRSTnl0WE4xVk9RV2RSVEdGS1lqbFdORWhaUlhacFhHNXljR2h6UjNFeldqQmtPRmhRWlVkNVp6WTRUMk5JZURSV1pXUndkekZsVGpVd1MzQlhOakJHWkhKMlZsbHRRV3hCWjAxQ1FVRkhhbVpxUWpoTlFUUkhYRzVCTVZWa1JIZEZRaTkzVVVWQmQwbEdiMFJCWkVKblRsWklVMVZGUm1wQlZVSm5aM0pDWjBWR1FsRmpSRUZSV1VsTGQxbENRbEZWU0VGM1NYZEVRVmxFWEc1V1VqQlVRVkZJTDBKQlNYZEJSRUZtUW1kT1ZraFRUVVZIUkVGWFowSlNkRmhtZDFabllsQlVlblUyYVhsTVl6TkVjVkZFYkdGdFdqWnFRV05DWjA1V1hHNUlVa1ZGUmxSQlZHZG9SbWxpTWpseVkzazFiR1ZIUm5SalIzaHNURzA1ZVZwNlFVNUNaMnR4YUd0cFJ6bDNNRUpCVVhOR1FVRlBRMEZSUlVGV2RXMWxYRzV2V2pGc2JEVjBhMlZZYlVsNk1tTnVjMVpOVWpKdFpUaEVlRkZNWm5rd1NUTllXRGxDWVc5RVpUZ3JWbkJ1T1RRdmN6bFNOMlV5Y0ZOM1NHNUVObWxGWEc1cVFucDVWV0Y2Tnl0eE9FaEROaXN4ZEZwcVFVWnJZWFZ0VldSa1FXMXFWM05VTVZGWVRTdEdNMjEwYm1jNFdXbDNibUYxV0doUE5tbEtOVzA0WkZKVFhHNW5Za3BSYzBOR2ExQk5TV1Z2VjJ4Wk55OHllVGMwT0hONVMzVlRlbUZrUkd4MU9UTTJXRTlUYjJKRFFuTnRVSEpHU0ZOdVVuQllWakZYTVVNd1MyeGxYRzUyYzFGTlN6RlRLMjRyVHl0cGJ6UlJVbmRtUmtjMWMzZzNXV0pYU0dkc2JFTnJSMWRHT0RKMlFVWmtjMjUzV1U4eFdTOXdXRVpXVERoYWRsZG9NRzFUWEc0clRFWkpWM2hDUWpKR2RVSXlkMjFTV1ZWR2FGY3laM0k1YVhFMlMzbENWR2xFT1RGMWVVUlJkbkJsVG5wNVdWaHNhbkEzWldFMWEyNVdNbkk0UVhwSVhHNVVlUzlzUVVzclZqSTJXREIwVWtKMVdtYzlQVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlhCQlNVSkJRVXREUVZGRlFYQnpLMUl6VlRWaFRsSXdiV0YxT1d4bFdtbGtXV0ZqTm5WR2QydHliVlF5UjJoS1JFOHZkbGRFYTNRMWRrNHJRVnh1WVZOMGNuQmxVMlprVVdvdk5HOVJLM2g0YlZSRVNGQXJSVXhCWXk4ME5UWm1TSE42Y1hRNVJWQnpjM1ZYUm0xYU5HSnphVUp0WW5KWVpqaGlRM2R3UTF4dVMyOWpSRk5UT0ZReU9WQnpUVXR6Ukd4eGMzQnlPV0ZHU0RFemRETm9VbkUzVlZSU01USXdaVmhNT0VNdmRqQm1hV3BtYXpOUE9YZHBUbEZzTTI1MlpWeHVNVFJGZGxaaFNsaFBORXhGZDA4M2NHNUZlV0pKYUdGUlNtNVFaVXAzZFVZeVFtNXRTMUZqVVVGMU9IQlRhV05YTWt4Q2NYUkNTeTlLTmk5WVFVTlZjVnh1Tm5wUU5uSTVRVTE0TWtaT1VUbExVWEI2UW05UlNWWkJXa0oyY2pWQ1ZtdFBMMngxTVVSUlNVVkRNbWxYTDFabFFqSkNURFJ4TmxsaVFuRjBNbVJJWmx4dVJub3phSE52VDNaRWJrSTRaVVpZYm1GalRsaHFaV1JEY1ZaMWRFSllZVGN4VjBwblNsRkpSRUZSUVVKQmIwbENRVUpvYkROTVdreFBkblIzZURSck1WeHVaVnBwVnpNeFNVVndVbmxKT0ZvMlIxTnpObGRhUkc5WFVrRkZNRkJrY1VoelFqZDRlVVl4Y25WdWVtbE5OV0k0WXpkbmIxQXJPQ3N5WldGNk9EVklXRnh1VlRSbU5HUjRObXBoUkZwekwyeHlVM2hEVTFabE9EQkhObG80UjJKSWVYQlpMMDFZWVhvMFpHZHBRMUprZDJKS1Vra3lXbVpGTDNCS2RrSnVRM2c0UkZ4dWVXNHpiM0J0TmtaWFlqaEVLM2h4ZW1sQ1ZIUjRkVFJtYjFWNVNubHZVV0ZsVkhSNWR6RnhORzE0VDFSSGNtUm5XRU1yWTBoNGFUa3lTVk00T0hGRFRGeHViRUV2U0hZMUx6Tm9jelJ0VWxsdmJIbElXVE42ZW1GRE9HdzNlSEp4T0hOdmJqQXhhU3RIZVVvME1qZFRTVzFYWmxsRlIyNUxlakZITkU5YVEzbHBLMXh1VTJwUlJVMXVaMFJ0WldWSE5ERXpUaXR2ZEdsTk1UWmlVR3d6UjJsVVlXOHdlamxUYzA1Q2JIUmlRVmw0TjJSaWNsVmxaa2hGYUV0WGMxSXhVSEJTVTF4dVdVdERhbHBJVFVObldVVkJNVTlGWTNoMlVURjZUVzlZZVc1clUyTjFVVkZYZFhvMFMwSXJjM2xNUzA1VlQzTjBXbVJhVDFoclJYTTBVRkJsT0c1VVQxeHViMEpYUkdGU1ExVnFRekl5TW1weUwyMXhhbEl3VjFrMVNWa3JPV2RqTVhCNVlXTjRXbUZyUnl0NlNrOXlkRFpHVldSdmJtUnVZa2RaWm0xbmFtNUVRVnh1UkVkUlJEVTBRbkoyTmxkb09FOVhkVEZ4VFVrM2JFcFJWVk0yTDAxRlRVSkJTMlJtV1dsWFFraDZOMGR1V21Nd1V6WndWMUJFYzBObldVVkJlVXB0VWx4dVZXWndTMFZZWVVwb2RYUlRhRlJWWlRSVFozSjJaMVZNYm1SeE1YbGpORE5qV201SGRsWkNaSFZOT0ZOUlNrZzNXRVZHZWpSQ1MyUXhhazFDUW1SUVpGeHVLeTh2YUhwb1QxcHpTVGN5WkZsc1JHZFdhMEkyYmtwblZsSTJjVWt6VTFwUFIzTkdMM1V6YVdRMlpWQTROUzh6U21sYVExQlVlVTFRVVZRcmVuSjNPRnh1T0ZCc05TdExXRzUzWTA1bE5HOWFibFV4WlZGMlJXa3ZXRmR3YkVoelYyOTVNSEpETjNnNFEyZFpSVUYxYzFWcGRGWTVkbXRHVWtNeVZUWjFTa0ZVTmx4dVdVaDNSMGxXV0doQ01XazBZV0ZXWTJWRWRURkhSR05CYUVGRlUzVjRRa2RrVDJSTVIzcFJSREJLVlZCR05YRndlRmQ1VjFsaGVscE9VblpwZGxjMlYxeHVaMDlxYVdsMmJtOWxVakpxVFZGT2ExaDJUVk54Ym00NVFtUnhOSGhwUVdkTWRqZFZLMmhwVHpoR09FZHVUVGd6VUZoT1prVTFSU3RxUjNWRFRFaHhjMXh1T1RSRWFGTTNMM2c0U2t4dlQxUXhMMFZXTDB0T2VEaERaMWxDYjJ4WFptMVVXU3RCVHpCVVNWTnlabXBMZVdKSFZFdE9RbXh0TDFGQ1RUZDVVRGhyTkZ4dVQwOTNZMnd5U0VaclJ5ODNjV2xDWVc5UFZrRXhXRkJyTUZGTFptWjVOR3Q1SzNReEwxWkpUR04yTW1KdFkzcFJRM2NyYzI4MlZVWjFPRGhKV0ZOdWExeHVLME5rVVVkaldWRnFRbEJKSzBsV2NVcHNaM2xvVUdFMFpWaHZMMWh1VTBoVVoyOUNWVXd6WW1vemFGRnpZa2c1UTFwSk1FWTViSFJaY1UxR2QwSmxXVnh1Y0ZsdGMwVlJTMEpuVVVONlRUZ3ljblZaUjFaT1ltTlFNR1E0ZW13MFJraERkVEl3UlVodVdGTXlPSEpOVDFoRlMxTTNPR05xYzNCRVJXNXVNeTlwZWx4dWQzZDJTRFl3TkhSRloyMXRXVFJyTlhoQ1FqQmliVzVXVUc5MFRrdERVa3hSWTNWaFkwMUNiR2RVZEVGQ05IVm9WbTEwUzJGSWVUbHBSa1Y2VkRnMGNWeHVUVk15YVZGUk5XaE1TR2M0VnpOdGVHcHpibXM0UzA1YVRHUnRhRWhsVW1jeFFrSlBkM3BPVDB0MVlVODBhMFZqTnlzNFJtVm5QVDFjYmkwdExTMHRSVTVFSUZKVFFTQlFVa2xXUVZSRklFdEZXUzB0TFMwdFhHNGlmUT09Iiwib3V0cHV0IjoiTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRcE5TVWxGY0VGSlFrRkJTME5CVVVWQmNITXJVak5WTldGT1VqQnRZWFU1YkdWYWFXUlpZV00yZFVaM2EzSnRWREpIYUVwRVR5OTJWMFJyZERWMlRpdEJDbUZUZEhKd1pWTm1aRkZxTHpSdlVTdDRlRzFVUkVoUUswVk1RV012TkRVMlpraHplbkYwT1VWUWMzTjFWMFp0V2pSaWMybENiV0p5V0dZNFlrTjNjRU1LUzI5alJGTlRPRlF5T1ZCelRVdHpSR3h4YzNCeU9XRkdTREV6ZEROb1VuRTNWVlJTTVRJd1pWaE1PRU12ZGpCbWFXcG1hek5QT1hkcFRsRnNNMjUyWlFveE5FVjJWbUZLV0U4MFRFVjNUemR3YmtWNVlrbG9ZVkZLYmxCbFNuZDFSakpDYm0xTFVXTlJRWFU0Y0ZOcFkxY3lURUp4ZEVKTEwwbzJMMWhCUTFWeENqWjZVRFp5T1VGTmVESkdUbEU1UzFGd2VrSnZVVWxXUVZwQ2RuSTFRbFpyVHk5c2RURkVVVWxGUXpKcFZ5OVdaVUl5UWt3MGNUWlpZa0p4ZERKa1NHWUtSbm96YUhOdlQzWkVia0k0WlVaWWJtRmpUbGhxWldSRGNWWjFkRUpZWVRjeFYwcG5TbEZKUkVGUlFVSkJiMGxDUVVKb2JETk1Xa3hQZG5SM2VEUnJNUXBsV21sWE16RkpSWEJTZVVrNFdqWkhVM00yVjFwRWIxZFNRVVV3VUdSeFNITkNOM2g1UmpGeWRXNTZhVTAxWWpoak4yZHZVQ3M0S3pKbFlYbzROVWhZQ2xVMFpqUmtlRFpxWVVSYWN5OXNjbE40UTFOV1pUZ3dSelphT0VkaVNIbHdXUzlOV0dGNk5HUm5hVU5TWkhkaVNsSkpNbHBtUlM5d1NuWkNia040T0VRS2VXNHpiM0J0TmtaWFlqaEVLM2h4ZW1sQ1ZIUjRkVFJtYjFWNVNubHZVV0ZsVkhSNWR6RnhORzE0VDFSSGNtUm5XRU1yWTBoNGFUa3lTVk00T0hGRFRBcHNRUzlJZGpVdk0yaHpORzFTV1c5c2VVaFpNM3A2WVVNNGJEZDRjbkU0YzI5dU1ERnBLMGQ1U2pReU4xTkpiVmRtV1VWSGJrdDZNVWMwVDFwRGVXa3JDbE5xVVVWTmJtZEViV1ZsUnpReE0wNHJiM1JwVFRFMllsQnNNMGRwVkdGdk1IbzVVM05PUW14MFlrRlplRGRrWW5KVlpXWklSV2hMVjNOU01WQndVbE1LV1V0RGFscElUVU5uV1VWQk1VOUZZM2gyVVRGNlRXOVllVzVyVTJOMVVWRlhkWG8wUzBJcmMzbE1TMDVWVDNOMFdtUmFUMWhyUlhNMFVGQmxPRzVVVHdwdlFsZEVZVkpEVldwRE1qSXlhbkl2YlhGcVVqQlhXVFZKV1NzNVoyTXhjSGxoWTNoYVlXdEhLM3BLVDNKME5rWlZaRzl1Wkc1aVIxbG1iV2RxYmtSQkNrUkhVVVExTkVKeWRqWlhhRGhQVjNVeGNVMUpOMnhLVVZWVE5pOU5SVTFDUVV0a1psbHBWMEpJZWpkSGJscGpNRk0yY0ZkUVJITkRaMWxGUVhsS2JWSUtWV1p3UzBWWVlVcG9kWFJUYUZSVlpUUlRaM0oyWjFWTWJtUnhNWGxqTkROaldtNUhkbFpDWkhWTk9GTlJTa2czV0VWR2VqUkNTMlF4YWsxQ1FtUlFaQW9yTHk5b2VtaFBXbk5KTnpKa1dXeEVaMVpyUWpadVNtZFdValp4U1ROVFdrOUhjMFl2ZFROcFpEWmxVRGcxTHpOS2FWcERVRlI1VFZCUlZDdDZjbmM0Q2poUWJEVXJTMWh1ZDJOT1pUUnZXbTVWTVdWUmRrVnBMMWhYY0d4SWMxZHZlVEJ5UXpkNE9FTm5XVVZCZFhOVmFYUldPWFpyUmxKRE1sVTJkVXBCVkRZS1dVaDNSMGxXV0doQ01XazBZV0ZXWTJWRWRURkhSR05CYUVGRlUzVjRRa2RrVDJSTVIzcFJSREJLVlZCR05YRndlRmQ1VjFsaGVscE9VblpwZGxjMlZ3cG5UMnBwYVhadWIyVlNNbXBOVVU1cldIWk5VM0Z1YmpsQ1pIRTBlR2xCWjB4Mk4xVXJhR2xQT0VZNFIyNU5PRE5RV0U1bVJUVkZLMnBIZFVOTVNIRnpDamswUkdoVE55OTRPRXBNYjA5VU1TOUZWaTlMVG5nNFEyZFpRbTlzVjJadFZGa3JRVTh3VkVsVGNtWnFTM2xpUjFSTFRrSnNiUzlSUWswM2VWQTRhelFLVDA5M1kyd3lTRVpyUnk4M2NXbENZVzlQVmtFeFdGQnJNRkZMWm1aNU5HdDVLM1F4TDFaSlRHTjJNbUp0WTNwUlEzY3JjMjgyVlVaMU9EaEpXRk51YXdvclEyUlJSMk5aVVdwQ1VFa3JTVlp4U214bmVXaFFZVFJsV0c4dldHNVRTRlJuYjBKVlRETmlhak5vVVhOaVNEbERXa2t3Umpsc2RGbHhUVVozUW1WWkNuQlpiWE5GVVV0Q1oxRkRlazA0TW5KMVdVZFdUbUpqVURCa09IcHNORVpJUTNVeU1FVklibGhUTWpoeVRVOVlSVXRUTnpoamFuTndSRVZ1YmpNdmFYb0tkM2QyU0RZd05IUkZaMjF0V1RSck5YaENRakJpYlc1V1VHOTBUa3REVWt4UlkzVmhZMDFDYkdkVWRFRkNOSFZvVm0xMFMyRkllVGxwUmtWNlZEZzBjUXBOVXpKcFVWRTFhRXhJWnpoWE0yMTRhbk51YXpoTFRscE1aRzFvU0dWU1p6RkNRazkzZWs1UFMzVmhUelJyUldNM0t6aEdaV2M5UFFvdExTMHRMVVZPUkNCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRPT0ifV19
  .random.last-render: eyJjaGFydCI6InNoYTI1Njo1ZTYwYTFjMTA5MzhhYWNmMjdlMWExYjU5ZmU4ZGI0MGI5NzdhN2EwZDIyYjRhZWViMTg1OTgxNzUxYTY3NDYwIiwidmFsdWVzIjoiNTMzMzRkNWRiNzY3YTQzNGQ0ZWUwMTE1YmIyZWZmMWViYmJiZmVjMzJjOGQzOTRmYWUzZjFmOWE0N2ZmZDUxMiIsInNlYWwiOiI0ZjViMWFkYTBkYWQiLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMtYWNjb3VudC1hZG1pbiIsIktleSI6InBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJhZG1pbi1wYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiY2FjaGUtcGFzc3dvcmQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6ImNhY2hlLXVybCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6Imhhc2hlZC1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMta2V5cyIsIktleSI6Imluc3RhbmNlLWlkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLWtleXMiLCJLZXkiOiJzbXRwLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLXRscyIsIktleSI6ImNhLmNydCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy10bHMiLCJLZXkiOiJodHBhc3N3ZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJmZWVkcy10bHMiLCJLZXkiOiJtZXRyaWNzLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImZlZWRzLXRscyIsIktleSI6InRscy5jcnQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoiZmVlZHMtdGxzIiwiS2V5IjoidGxzLmtleSJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjMzIiwiSW5kZXgiOjAsImFyZ3MiOiI3NTgwNmYzZjRlNzIyNjlmNDdmNDQxNGRjZjI3N2VkMDFlNGJkNDg0MDdkZTdkNDllOWQyMjlmYjJmNGM2YWFhIiwidmFsdWUiOiJleUpEWlhKMElqb2lMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRYRzVOU1VsRVJYcERRMEZtZFdkQmQwbENRV2RKVVU1Tk9UaGpXWG93UWpoaU9UaGtPR1JJZW5OWlJtcEJUa0puYTNGb2EybEhPWGN3UWtGUmMwWkJSRUZWWEc1TlVrbDNSVUZaUkZaUlVVUkZkMnh6V2xkU2JscFlTWFJaTWtWM1NHaGpUazFxWTNkTlZFRjVUVlJyZWs1NlJUTlhhR05PVFhwWmVFMXFUWGROVkd0NlhHNU9la1V6VjJwQlZVMVNTWGRGUVZsRVZsRlJSRVYzYkhOYVYxSnVXbGhKZEZreVJYZG5aMFZwVFVFd1IwTlRjVWRUU1dJelJGRkZRa0ZSVlVGQk5FbENYRzVFZDBGM1oyZEZTMEZ2U1VKQlVVTXpRemcwTnpOdlRXaFhVVWh2UWtWTGJHNDBjVlppYkN0dGFuY3lOMWxEZFZGYWVGaDRSVWd3T0ZwWmJEbHZjSGRTWEc1SmJsRnlRbUZqUTJ0YVZWVnRNSFpWU21oQ056bGxhM0p3YXpSamFWcEJZMmRYYVhvMlJrWkNWRFpyYVdoUE9HOWxRakJNTm5KellYUjZOVEV2U1cxaFhHNDRVRlo1ZEhGdVZqRmFNR1ZsUjNCcVlrNVJXSEJyTUU4MVRUWTVSUzg0YUZOUGJFWXJPR0ZaTUd0TWFuUXpkbEpTVURGVWFYZEpWa3BsTTA5MVJYZERYRzVWYzJ4MGIyZE5NVVZtU0M5blJVcE9lVzgxYzFWeFZFeDVNM0UyZUZkVlJUVnFWVlJqYjNOSVlTOTNVV3RUV21oT1JIWkNSalJCTm1wSFFVcFZTVzk1WEc1a1RVWjBaM1EyWnpKNGFHeE1WM0EzUTNONE4zUmxLMFpOU0ZneFdGWnRlblZrTVhKa1VHNDNURTh3ZGtkcVlWVXZjMGxaWjFSU2JrRlpUekZzTmtSWVhHNXlWbUkxWmk5d1RtaE9lVmhOVWpkdWMzVnlRbW94T0VONVdGUnJja1l2ZUd0R1RERkJaMDFDUVVGSGFsbFVRbVpOUVRSSFFURlZaRVIzUlVJdmQxRkZYRzVCZDBsRGNFUkJaRUpuVGxaSVUxVkZSbXBCVlVKblozSkNaMFZHUWxGalJFRlJXVWxMZDFsQ1FsRlZTRUYzU1hkRWQxbEVWbEl3VkVGUlNDOUNRVlYzWEc1QmQwVkNMM3BCWkVKblRsWklVVFJGUm1kUlZXSldNemhHV1VkNk1EZzNkVzl6YVROT2R6WnJRVFZYY0cxbGIzZEVVVmxLUzI5YVNXaDJZMDVCVVVWTVhHNUNVVUZFWjJkRlFrRkZWR0pxVFVwWlpuRTRTSFVyVm5admJXUTVTblkwZDNOT1IyeHBLemgzWjFnM1NqUTVjVW80VUdsTFpGSTRUMFZtZGs5WlVUVXlYRzVvWlRKb1psWklTVEJOY1hWRFFYVTFLMlpOZDJKaksyOUpNRE5KYURaUE1ITXdUblV6U1haVlJtZHJLMmhqT1hwd2JUZE5lQ3R2VDBKMVNVbzNUWEYzWEc1VldIZGxLMEUzWXpsNldIUTFNMVo1YTNsTmJUZ3lVSFIzZVd0WlYxVlRjSE4xWWtkYUswbHVVblpGVTBkVE9WcHZOa2xIUlVWR2JqSlBUVXB3WVc1YVhHNVNkMUUyTVcxQlZITnhVa3N2TUcwMVdYbHBkRU5tUlZabFZreDFURFZLTTJoTmRXaG9lVXgxWVd4aFdreHZRek0yVnpnd1REaFJOa1poY1RKU1RFRXhYRzV4V1V0NmNVTXljM0V5VVZFNWFrOXRhMlZGYm5wWFpuVnpORlIxT1VGNVUzbzJTbXhOYms5dFZVMWFRbFExUTNvMU0xRk9VMWRLU1dzMlZuVmpaM2h5WEc0NWRGRlJhMlZHWm5oV2VVWndNa3dyWlVGblluQnJaMVpJUzNOYVdWY3dQVnh1TFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMVnh1SWl3aVMyVjVJam9pTFMwdExTMUNSVWRKVGlCU1UwRWdVRkpKVmtGVVJTQkxSVmt0TFMwdExWeHVUVWxKUlc5blNVSkJRVXREUVZGRlFYUjNkazlQT1RaRVNWWnJRalpCVWtOd1dpdExiRmMxWm5Cdk9FNTFNa0Z5YTBkalZqaFNRamxRUjFkS1ptRkxZMXh1UlZOS01FdDNWMjVCY0VkV1JrcDBUREZEV1ZGbEwxaHdTelphVDBoSmJWRklTVVp2Y3l0b1VsRlZLM0JKYjFSMlMwaG5aRU1yY1RkSGNtTXJaR1o1U2x4dWJYWkVNV055WVhBeFpGZGtTRzVvY1ZreWVsVkdObHBPUkhWVVQzWlNVQzlKVldwd1VtWjJSMjFPU2tNME4yUTNNRlZVT1ZVMGMwTkdVMWgwZW5Kb1RWeHVRV3hNU21KaFNVUk9Va2g0THpSQ1ExUmpjVTlpUmt0cmVUaDBOblZ6Vm14Q1Qxa3hSVE5MVEVJeWRqaEZTa1Z0V1ZSUk4zZFNaVUZQYjNoblExWkRTMXh1VFc1VVFtSlpUR1Z2VG5OWldsTXhjV1YzY2sxbE4xaDJhRlJDTVRsV01WcHpOMjVrWVROVU5TdDVlblJNZUc4eWJGQTNRMGRKUlRCYWQwZEVkRnBsWjF4dU1UWXhWeXRZTHpaVVdWUmpiSHBGWlRVM1RIRjNXVGxtUVhOc01EVkxlR1k0V2tKVE9WRkpSRUZSUVVKQmIwbENRVVF5YVUxUlFVSnlWaXR0U3pkcmJWeHVOMmhZT0dkV2NFNW1kRWRFWVRWc1JFTlpaMjB6WTBZNGVuUTFkVkptZUZOeE5FRjBaa3haWW5kb09XZFROMVpVYTFKWVR6a3dMekV2YkhkbVRrUXZlRnh1Y0dRcmFsSXhSVVZyV1N0UVRtbEZWVm8zTjFaeGRHOW1XVWczWmxsd01uaDFaR1U0SzB4b01tWjJjM05aVTI5dlZ6VkpPSGszUm0wMGNERTBUalZDT0Z4dU1HcFJkalkzVVZBd1pFRldVa1ZoVDNWd1l6bFNjSFJDZGtOTVNWQXlUV294ZUdGNmRDOVFaRkpYVEdOeU15OVdabmRxYURkU1JIUTNSSEJMUW5aSmJGeHVSSGhpUm1ocldUVk1ZVkJDVG1Ock5WVldhVVUwYjJKRU5saEZORVJ3YzFKVlRXUkliWG81ZG5ocVdVRTVabXBDUlRCMmEyNURUVU5PZUdwdU5HSlpLMXh1Vm1oUWJFTTVRemcyTTFsMk5IRXZUa3R1Tkd4d2NrbEpWVnBITnpabVduTkZZV1JFY0hjd2FrazRRbVJDVkc1UGR6aFZNR3RsTkZKSmVFTmpUblJ2VjF4dWRuZDNNRmhSVlVObldVVkJlREZPY1ZrNFFtWmFibGNyV25SWFZHWkNhVXhVVW1nelFVeFRTR3R6U1RWbWJsZHZXa05ZTVVkdWJ6azBZbTVJUW10U1VWeHVPR1JUZGpka1FTdHNSbUk0YzBNeFlqRlVLekZTVjJ3MGRFYzVhbmRvU2xscVUxTnJVM1JRVmxGRVVqZERSSGQzYkdSRFZrd3pZMm92TWxwYWFrNHpaRnh1Um5VMllsVm5ibTlOWVRsbVZFWjZjbWsxZVRseU4yOXZZa3hLT1VORFFXWnRSMmwxU0hkNU5sUnJObGxxYkhCcFQyUndObE00YzBObldVVkJObmhrY1Z4dWMzTm5PRXBCVDNOV1JHMURObFZITDBsWE1WUk9UVnBHWm04d1RuSkZVbkY2UW1GUWVVVlVWR1pwUVVJNVdtZzFXa1Z1SzJGd2JIcHZWMHQ2TmpCU1ExeHVMMmN3VVRselkwVnVTM2t2YXpjMGFpdE1SblpVTjBoT01TOUVVV3d3TDBWaWRrVmpRakIyYVZSWWMzQkJWVTFhVXpsWGMweGFUU3RhYTI1VVFUTTVXbHh1YUVoeWVXUlJVbm81UTI5aU1reFBWVmhsUjJOeFkzb3ZSME5IYm5SdlZXVjVSbFJLYUVRNFEyZFpRbWxpUnpCdVZHNUhUa2hYZW10VFIyWnZTMmhLTTF4dVFXcExXVGxaZGxGVGRtMXhNbEo0UzFBelpqRkhRa2RCWVZsVEswMXVUM0I0YWxWTkx5OTNNbk5ZUm1FMlZISnJXazh6TUd4WE1GWTBOemRzYzB4MGNseHVSRzlJVm5SU05HazRkMk5vWms0NFkzbDJPSFpxWlhkSWFrSnRRamx1Wm1GbUx6TlJSamRhUVN0dVJHSlBla3hSU1VwcFJuTnBNazQxZFVSWldqQjRVMXh1Y2t4WU1TOVJiblEyZERsdWR6TmxibE0xZFVJeWQwdENaMEUwUzFKbWMweGliSGRSVWtKb04yNXpMMnBrTVVNNWQweDRhMGwyTldReWFsVjRiVTVqTjF4dVpXSmlVMDVZWkZFelp6QlhORUpyV0U5cVUxQnRXa3BJTTAxeWRVNXliMHBsWW5acVVYVnNRV1lyYVVrNFNXdElkamhuV1hKR2VEZExNVzRyUkRWTk5GeHVibmd6YjJORmJVVlZNM2xhZWpCaWVVdGxhRWMxVUVWcE9EVkZMelU0TmpkelVVNUJSWFJVUVU1M01rbElRa3BJVTFJemVTdHJSWE56VjBZM1RHTXhNVnh1UlhSMmRFRnZSMEZhVDNGdlRUUk9hV1pVYzAxNWExVTJObnBVYkZZNFlrVnFkVlZEZG10SFRDOVZUbXhZYkU5V2FUTk9UR3BSVUdGQ1EwMHpjRWQ0WkZ4dVpraFFXVEZHUVRobFVHOXBTbmx6VlRJMFF6QlVlVFJHTmtGbk9YbFZSalpIVVVsM1FVRllPRmhtWlhNM09TdENjVGRNUVZKekwwSk9hbVJTTjBwRFIxeHVXVnBLZGpCSGJqbDFNamh1VEhSeWN6aDVZMVYxUWs5eFVWaHdiVGhhTlZOeFducG5iemhCUTFCM2NsZEpSVmxLY2xGRlBWeHVMUzB0TFMxRlRrUWdVbE5CSUZCU1NWWkJWRVVnUzBWWkxTMHRMUzFjYmlKOSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6NzQiLCJJbmRleCI6MCwiYXJncyI6IjY5MDJjNjRhZDA2ZTc1OTI3YTAyMjcxZWEyNzVlZGI0NDVlZDE3ODgzYWU5NzUwNmExOTkwMzE0ZDlkMzQ0ZjAiLCJ2YWx1ZSI6ImV5SkRaWEowSWpvaUxTMHRMUzFDUlVkSlRpQkRSVkpVU1VaSlEwRlVSUzB0TFMwdFhHNU5TVWxFVDFSRFEwRnBSMmRCZDBsQ1FXZEpVa0ZPVmxwcE9FRTBLMjExUlVJd2VEWnhWbFkyVGxGcmQwUlJXVXBMYjFwSmFIWmpUa0ZSUlV4Q1VVRjNYRzVHUkVWVFRVSkJSMEV4VlVWQmVFMUtZa2RXYTFveVZubE1WMDVvVFVJMFdFUlVTVE5OUkVWM1RXcEZOVTE2WTNsT2JHOVlSRlJOTWsxVVNYcE5SRVUxWEc1TmVtTjVUbXh2ZDBoRVJXRk5RbWRIUVRGVlJVRjRUVkpaYlRsMllUTk5kVnBZYUdoaVdFSnpXbE0xZG1OdFkzZG5aMFZwVFVFd1IwTlRjVWRUU1dJelhHNUVVVVZDUVZGVlFVRTBTVUpFZDBGM1oyZEZTMEZ2U1VKQlVVTnRlalZJWkZSc2J6RklVMXB4TnpKV05XMUtNV2h3ZW5FMFdFTlRkVnBRV1dGRmEwMDNYRzRyT1ZsUFV6TnRPRE0wUW5CTE1uVnNOVW81TVVOUUwybG9SRGRJUjFwTlRXTXZORkZ6UW5vdmFtNXdPR1Y2VDNFek1GRXJlWGsxV1ZkYWJtaDFlVWxIWEc1YWRYUmtMM2h6VEVOclNYRm9kMDVLVEhoUVlqQXJkM2R4ZDA5WGNYbHRkakZ2VldaWVpUTmxSa2R5ZEZKT1NGaGlValZqZG5kTUt5OVNLMHRPSzFSalhHNDNNME5KTVVOWVpXVTVOMWhuVXpsV2IyeGpOMmR6VkVFM2RXMWpWRXB6YVVad1FXMWpPVFJ1UXpSWVdVZGxXWEJDZUVGRE4zbHNTMHA0WWxselIzRXdYRzVGY2podWNqbGpRVXBUY25KTkwzRjJNRUY2U0ZsVk1VUXdjRU51VFVkb1FXaFZRbXRISzNaclJsZFJOeXRYTjFWT1FXZFJUR0ZLWWpsV05FaFpSWFpwWEc1eWNHaHpSM0V6V2pCa09GaFFaVWQ1WnpZNFQyTkllRFJXWldSd2R6RmxUalV3UzNCWE5qQkdaSEoyVmxsdFFXeEJaMDFDUVVGSGFtWnFRamhOUVRSSFhHNUJNVlZrUkhkRlFpOTNVVVZCZDBsR2IwUkJaRUpuVGxaSVUxVkZSbXBCVlVKblozSkNaMFZHUWxGalJFRlJXVWxMZDFsQ1FsRlZTRUYzU1hkRVFWbEVYRzVXVWpCVVFWRklMMEpCU1hkQlJFRm1RbWRPVmtoVFRVVkhSRUZYWjBKU2RGaG1kMVpuWWxCVWVuVTJhWGxNWXpORWNWRkViR0Z0V2pacVFXTkNaMDVXWEc1SVVrVkZSbFJCVkdkb1JtbGlNamx5WTNrMWJHVkhSblJqUjNoc1RHMDVlVnA2UVU1Q1oydHhhR3RwUnpsM01FSkJVWE5HUVVGUFEwRlJSVUZXZFcxbFhHNXZXakZzYkRWMGEyVlliVWw2TW1OdWMxWk5Vakp0WlRoRWVGRk1abmt3U1ROWVdEbENZVzlFWlRnclZuQnVPVFF2Y3psU04yVXljRk4zU0c1RU5tbEZYRzVxUW5wNVZXRjZOeXR4T0VoRE5pc3hkRnBxUVVacllYVnRWV1JrUVcxcVYzTlVNVkZZVFN0R00yMTBibWM0V1dsM2JtRjFXR2hQTm1sS05XMDRaRkpUWEc1bllrcFJjME5HYTFCTlNXVnZWMnhaTnk4eWVUYzBPSE41UzNWVGVtRmtSR3gxT1RNMldFOVRiMkpEUW5OdFVISkdTRk51VW5CWVZqRlhNVU13UzJ4bFhHNTJjMUZOU3pGVEsyNHJUeXRwYnpSUlVuZG1Sa2MxYzNnM1dXSlhTR2RzYkVOclIxZEdPREoyUVVaa2MyNTNXVTh4V1M5d1dFWldURGhhZGxkb01HMVRYRzRyVEVaSlYzaENRakpHZFVJeWQyMVNXVlZHYUZjeVozSTVhWEUyUzNsQ1ZHbEVPVEYxZVVSUmRuQmxUbnA1V1Zoc2FuQTNaV0UxYTI1V01uSTRRWHBJWEc1VWVTOXNRVXNyVmpJMldEQjBVa0oxV21jOVBWeHVMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExWeHVJaXdpUzJWNUlqb2lMUzB0TFMxQ1JVZEpUaUJTVTBFZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFZ4dVRVbEpSWEJCU1VKQlFVdERRVkZGUVhCeksxSXpWVFZoVGxJd2JXRjFPV3hsV21sa1dXRmpOblZHZDJ0eWJWUXlSMmhLUkU4dmRsZEVhM1ExZGs0clFWeHVZVk4wY25CbFUyWmtVV292Tkc5UkszaDRiVlJFU0ZBclJVeEJZeTgwTlRabVNITjZjWFE1UlZCemMzVlhSbTFhTkdKemFVSnRZbkpZWmpoaVEzZHdRMXh1UzI5alJGTlRPRlF5T1ZCelRVdHpSR3h4YzNCeU9XRkdTREV6ZEROb1VuRTNWVlJTTVRJd1pWaE1PRU12ZGpCbWFXcG1hek5QT1hkcFRsRnNNMjUyWlZ4dU1UUkZkbFpoU2xoUE5FeEZkMDgzY0c1RmVXSkphR0ZSU201UVpVcDNkVVl5UW01dFMxRmpVVUYxT0hCVGFXTlhNa3hDY1hSQ1N5OUtOaTlZUVVOVmNWeHVObnBRTm5JNVFVMTRNa1pPVVRsTFVYQjZRbTlSU1ZaQldrSjJjalZDVm10UEwyeDFNVVJSU1VWRE1tbFhMMVpsUWpKQ1REUnhObGxpUW5GME1tUklabHh1Um5vemFITnZUM1pFYmtJNFpVWllibUZqVGxocVpXUkRjVloxZEVKWVlUY3hWMHBuU2xGSlJFRlJRVUpCYjBsQ1FVSm9iRE5NV2t4UGRuUjNlRFJyTVZ4dVpWcHBWek14U1VWd1VubEpPRm8yUjFOek5sZGFSRzlYVWtGRk1GQmtjVWh6UWpkNGVVWXhjblZ1ZW1sTk5XSTRZemRuYjFBck9Dc3laV0Y2T0RWSVdGeHVWVFJtTkdSNE5tcGhSRnB6TDJ4eVUzaERVMVpsT0RCSE5sbzRSMkpJZVhCWkwwMVlZWG8wWkdkcFExSmtkMkpLVWtreVdtWkZMM0JLZGtKdVEzZzRSRnh1ZVc0emIzQnROa1pYWWpoRUszaHhlbWxDVkhSNGRUUm1iMVY1U25sdlVXRmxWSFI1ZHpGeE5HMTRUMVJIY21SbldFTXJZMGg0YVRreVNWTTRPSEZEVEZ4dWJFRXZTSFkxTHpOb2N6UnRVbGx2YkhsSVdUTjZlbUZET0d3M2VISnhPSE52YmpBeGFTdEhlVW8wTWpkVFNXMVhabGxGUjI1TGVqRkhORTlhUTNscEsxeHVVMnBSUlUxdVowUnRaV1ZITkRFelRpdHZkR2xOTVRaaVVHd3pSMmxVWVc4d2VqbFRjMDVDYkhSaVFWbDROMlJpY2xWbFpraEZhRXRYYzFJeFVIQlNVMXh1V1V0RGFscElUVU5uV1VWQk1VOUZZM2gyVVRGNlRXOVllVzVyVTJOMVVWRlhkWG8wUzBJcmMzbE1TMDVWVDNOMFdtUmFUMWhyUlhNMFVGQmxPRzVVVDF4dWIwSlhSR0ZTUTFWcVF6SXlNbXB5TDIxeGFsSXdWMWsxU1Zrck9XZGpNWEI1WVdONFdtRnJSeXQ2U2s5eWREWkdWV1J2Ym1SdVlrZFpabTFuYW01RVFWeHVSRWRSUkRVMFFuSjJObGRvT0U5WGRURnhUVWszYkVwUlZWTTJMMDFGVFVKQlMyUm1XV2xYUWtoNk4wZHVXbU13VXpad1YxQkVjME5uV1VWQmVVcHRVbHh1Vldad1MwVllZVXBvZFhSVGFGUlZaVFJUWjNKMloxVk1ibVJ4TVhsak5ETmpXbTVIZGxaQ1pIVk5PRk5SU2tnM1dFVkdlalJDUzJReGFrMUNRbVJRWkZ4dUt5OHZhSHBvVDFwelNUY3laRmxzUkdkV2EwSTJia3BuVmxJMmNVa3pVMXBQUjNOR0wzVXphV1EyWlZBNE5TOHpTbWxhUTFCVWVVMVFVVlFyZW5KM09GeHVPRkJzTlN0TFdHNTNZMDVsTkc5YWJsVXhaVkYyUldrdldGZHdiRWh6VjI5NU1ISkROM2c0UTJkWlJVRjFjMVZwZEZZNWRtdEdVa015VlRaMVNrRlVObHh1V1VoM1IwbFdXR2hDTVdrMFlXRldZMlZFZFRGSFJHTkJhRUZGVTNWNFFrZGtUMlJNUjNwUlJEQktWVkJHTlhGd2VGZDVWMWxoZWxwT1VuWnBkbGMyVjF4dVowOXFhV2wyYm05bFVqSnFUVkZPYTFoMlRWTnhibTQ1UW1SeE5IaHBRV2RNZGpkVksyaHBUemhHT0VkdVRUZ3pVRmhPWmtVMVJTdHFSM1ZEVEVoeGMxeHVPVFJFYUZNM0wzZzRTa3h2VDFReEwwVldMMHRPZURoRFoxbENiMnhYWm0xVVdTdEJUekJVU1ZOeVptcExlV0pIVkV0T1FteHRMMUZDVFRkNVVEaHJORnh1VDA5M1kyd3lTRVpyUnk4M2NXbENZVzlQVmtFeFdGQnJNRkZMWm1aNU5HdDVLM1F4TDFaSlRHTjJNbUp0WTNwUlEzY3JjMjgyVlVaMU9EaEpXRk51YTF4dUswTmtVVWRqV1ZGcVFsQkpLMGxXY1Vwc1ozbG9VR0UwWlZodkwxaHVVMGhVWjI5Q1ZVd3pZbW96YUZGellrZzVRMXBKTUVZNWJIUlpjVTFHZDBKbFdWeHVjRmx0YzBWUlMwSm5VVU42VFRneWNuVlpSMVpPWW1OUU1HUTRlbXcwUmtoRGRUSXdSVWh1V0ZNeU9ISk5UMWhGUzFNM09HTnFjM0JFUlc1dU15OXBlbHh1ZDNkMlNEWXdOSFJGWjIxdFdUUnJOWGhDUWpCaWJXNVdVRzkwVGt0RFVreFJZM1ZoWTAxQ2JHZFVkRUZDTkhWb1ZtMTBTMkZJZVRscFJrVjZWRGcwY1Z4dVRWTXlhVkZSTldoTVNHYzRWek50ZUdwemJtczRTMDVhVEdSdGFFaGxVbWN4UWtKUGQzcE9UMHQxWVU4MGEwVmpOeXM0Um1WblBUMWNiaTB0TFMwdFJVNUVJRkpUUVNCUVVrbFdRVlJGSUV0RldTMHRMUzB0WEc0aWZRPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL3Rscy55YW1sOjE1NCIsIkluZGV4IjowLCJ2YWx1ZSI6ImVYaHJTMDh6Y1VkeFJuWmpORzVYU2c9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvdGxzLnlhbWw6NDIwIiwiSW5kZXgiOjAsImFyZ3MiOiIxZWZjN2EyMTc2NzUxMjVmOTdkOTRhZDAxMjNmNTY5ZGUzYzM2OTQwODM5YmIxZDA5NmNjODE3NmMxYzNkZTA1IiwidmFsdWUiOiJiV1YwY21samN6b2tNbUVrTVRBa01GTnRUa040VGpCNGNVdE9SakU0T0VOb01IbG9UMnREYTJKSllrbE1kblZ4Y21abVZqTjRTV0pHVlZKTGJFd3pZbTV1VFVzPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjAsInZhbHVlIjoiZG1VeGMyNWljMGhvUkRobGNGRjRUVUpHTkRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjowLCJ2YWx1ZSI6IlZsVkVPRUZLTW10VVIxUmlZM0p4UTA5NWVXeFRRalJoIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjEsInZhbHVlIjoiWTBwNk9IWnBNbVI1YlRkMlp6Sm1WekpXZGt4cWNsaDUifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MCwidmFsdWUiOiJiQzltVjJsbllTOVNPVm9yY0VGMlFWQkxVVXRsZVM4ellYUTNVbmRXWkVoTk5HZG9ibFF6WlRWMVFUMD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MCwidmFsdWUiOiJOakZsTVdRek9HSXRPV1ZqT0MwME1HUmtMVGswWlRjdE5UZ3daR05pWVRBNU16bGkifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MCwidmFsdWUiOiJhRVU0ZERsUWRFdExhMGhRWkVsWmNFeE9abmRuVldSWVFYVkNXakUxYjJVPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjowLCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MSwidmFsdWUiOiJNVFU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIsInZhbHVlIjoiTlE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjozLCJ2YWx1ZSI6Ik9RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NCwidmFsdWUiOiJOUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjUsInZhbHVlIjoiTnc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo2LCJ2YWx1ZSI6Ik5BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NywidmFsdWUiOiJOZz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjgsInZhbHVlIjoiTUE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo5LCJ2YWx1ZSI6Ik9BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTAsInZhbHVlIjoiTnc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMSwidmFsdWUiOiJOQT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6Nzk0IiwiSW5kZXgiOjAsInZhbHVlIjoiVURkT1UzSjBVbE42T1hCSE9IazVhemRTUWxCSFExWjBVMk00ZUZjMFdXbz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJJbmRleCI6MCwidmFsdWUiOiJTWEZ2UzFFM1VucGFkRzV4YkVKb1VGUkVjRGhKZVV4NGFtZHVTelpJVFhJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsIkluZGV4IjowLCJ2YWx1ZSI6ImJFeDBRMkZpY2xVMWMwczFibUZJYW5kRGVVMWFZa1ExTjFCMWNrcE9Sek09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJJbmRleCI6MSwidmFsdWUiOiJkbVV4YzI1aWMwaG9SRGhsY0ZGNFRVSkdORFE9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjIsInZhbHVlIjoiVmxWRU9FRktNbXRVUjFSaVkzSnhRMDk1ZVd4VFFqUmgifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MywidmFsdWUiOiJZMHA2T0hacE1tUjViVGQyWnpKbVZ6Sldka3hxY2xoNSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQxMCIsIkluZGV4IjoxLCJ2YWx1ZSI6ImJDOW1WMmxuWVM5U09Wb3JjRUYyUVZCTFVVdGxlUzh6WVhRM1VuZFdaRWhOTkdkb2JsUXpaVFYxUVQwPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ2NCIsIkluZGV4IjoxLCJ2YWx1ZSI6Ik5qRmxNV1F6T0dJdE9XVmpPQzAwTUdSa0xUazBaVGN0TlRnd1pHTmlZVEE1TXpsaSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjQ5OSIsIkluZGV4IjoxLCJ2YWx1ZSI6ImFFVTRkRGxRZEV0TGEwaFFaRWxaY0V4T1puZG5WV1JZUVhWQ1dqRTFiMlU9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEyLCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTMsInZhbHVlIjoiTVRVPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNCwidmFsdWUiOiJOUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE1LCJ2YWx1ZSI6Ik9RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTYsInZhbHVlIjoiTlE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNywidmFsdWUiOiJOdz09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE4LCJ2YWx1ZSI6Ik5BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTksInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMCwidmFsdWUiOiJNQT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIxLCJ2YWx1ZSI6Ik9BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjIsInZhbHVlIjoiTnc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMywidmFsdWUiOiJOQT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6Nzk0IiwiSW5kZXgiOjEsInZhbHVlIjoiVURkT1UzSjBVbE42T1hCSE9IazVhemRTUWxCSFExWjBVMk00ZUZjMFdXbz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4NDEiLCJJbmRleCI6MSwidmFsdWUiOiJTWEZ2UzFFM1VucGFkRzV4YkVKb1VGUkVjRGhKZVV4NGFtZHVTelpJVFhJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsIkluZGV4IjoxLCJ2YWx1ZSI6ImJFeDBRMkZpY2xVMWMwczFibUZJYW5kRGVVMWFZa1ExTjFCMWNrcE9Sek09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsIkluZGV4IjowLCJ2YWx1ZSI6IlVXVkNVVzFaVmtsQ1MyWmlTRk5WTWc9PSJ9XSwiZGVyaXZlZCI6WyJhYjc0ZmI3NmYxNTEiXX0=
  pepper: NjEzODRkODBkYTVlYThjNmViM2NmMjFkNWI1MmJiODYzNzY4MmNhNzNhMDVkY2ZkYWI1YjU3NThhMzRhYTk0NQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:37:06Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "830"
  uid: b0b3b5cb-a1cd-44e2-91e0-f4601898c186
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:37:06Z"
  labels:
    zaentrum.io/addon: feeds
  name: zaentrum-addon-feeds-values-o4dknhk5lu
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "770"
  uid: 973af32e-4782-4662-8cc9-5f60e1aa43a7
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: bGVkZ2VyLXJ3LnRlc3RyZWNvcmRyZWxlYXNlLWtlcHRkYXRhLTEuc3Zj
  password: NVdQTkRBSVA0UUk2WTNBNVlaUENUSVJHVzU=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDo1V1BOREFJUDRRSTZZM0E1WVpQQ1RJUkdXNUBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM6NTQzMi9hcHA=
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/ledger
    zaentrum.io/owner-uid: ccfb67e7-07a2-40ea-89f8-cff760eafd0e
    zaentrum.io/provenance: owned
    zaentrum.io/revision: HU6GZDRJTQGXRAJQDQQDYNZMYD
  creationTimestamp: "2027-01-02T19:36:36Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-bind.postgres.ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "503"
  uid: 7c954313-2f67-4d65-af2b-27da0685d231
type: Opaque
---
apiVersion: v1
data:
  .random.last-render: eyJjaGFydCI6InNoYTI1NjowNTkxZjY2ZTJlZDc0YjhmNWUzNmRjNzVkNDllYzllNzVhOTdhZmNhNGVkOTdlMGQxNDkxODU5MWZhNDM2MTg1IiwidmFsdWVzIjoiZmUzZGM3Y2YwNDY5ZWJlN2JlZmZjZWYwM2YyZTFmYTdjM2NiODA1NTdkNjU3ZTA4MTkzYjEzOTExYThhYzczYyIsInNlYWwiOiI4ODkzNGE5NTQ2NzIiLCJmaWVsZHMiOlt7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWFjY291bnQtYWRtaW4iLCJLZXkiOiJwYXNzd29yZCJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJsZWRnZXIta2V5cyIsIktleSI6ImFkbWluLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiYXBwLmluaSJ9LHsiS2luZCI6IlNlY3JldCIsIk5hbWUiOiJsZWRnZXIta2V5cyIsIktleSI6ImNhY2hlLXBhc3N3b3JkIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiY2FjaGUtdXJsIn0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiZW5jcnlwdGlvbi1rZXkifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWtleXMiLCJLZXkiOiJoYXNoZWQta2V5In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5IjoiaW5zdGFuY2UtaWQifSx7IktpbmQiOiJTZWNyZXQiLCJOYW1lIjoibGVkZ2VyLWtleXMiLCJLZXkiOiJzYWx0In0seyJLaW5kIjoiU2VjcmV0IiwiTmFtZSI6ImxlZGdlci1rZXlzIiwiS2V5Ijoic210cC1wYXNzd29yZCJ9XSwiY2FsbHMiOlt7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo2MSIsIkluZGV4IjowLCJ2YWx1ZSI6IldHMWxUWEZJYUZkSlpHeDBkVlpOYlVNeGNXcz0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJJbmRleCI6MCwidmFsdWUiOiJPVzl4VDFKck5tUjZXV0ptY0dKR1ltUkNNMHRPWjB0VCJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoxLCJ2YWx1ZSI6ImJtZGpSbVZYZVZoa2NsZGtUekZHZW1ObFYxWjZSVXBuIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwiSW5kZXgiOjAsInZhbHVlIjoiUzB4QmFGZG1jVU12V2pBdk9YTTVhRmRNVVVwQ2NuVnZSMWxGT1Rabk1XVlJjbFZSVm5sSmEzbFpWVDA9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwiSW5kZXgiOjAsInZhbHVlIjoiWVRSaVpqUTNZVFF0TWpBeU9DMDBaVE5qTFRobU5tWXRPR0ZrTTJaa09EY3pZVGxoIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDk5IiwiSW5kZXgiOjAsInZhbHVlIjoiYVhKblEyVmtZVmxoY1dSMlpqbFhWMjFSZUc1UGMwSTVUa3hRYzFNeFpVOD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MCwidmFsdWUiOiJPUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEsInZhbHVlIjoiTWc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MywidmFsdWUiOiJOUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjQsInZhbHVlIjoiTVE9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo1LCJ2YWx1ZSI6Ik5nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6NiwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjcsInZhbHVlIjoiTVRFPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4Ijo4LCJ2YWx1ZSI6Ik1UST0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6OSwidmFsdWUiOiJPQT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEwLCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTEsInZhbHVlIjoiTVRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjowLCJ2YWx1ZSI6Ik1YZDNOMGhHYlRFNVNHeHNNbVpEZDI5TVoxZElTMFZSYjFKWllUQk5WbWc9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjAsInZhbHVlIjoiWkdaUWJFWnBkazFrV0dFM2VEQkxRbVV6YzNOclQwTlFOblkxV2xvM1RtTT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MCwidmFsdWUiOiJhbmcyUlhZMFVqUkZaVUZJTkd4M2MzRkpkMmMyZUdSSVNVcGtNVVZrY1ZjPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwiSW5kZXgiOjEsInZhbHVlIjoiV0cxbFRYRklhRmRKWkd4MGRWWk5iVU14Y1dzPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvX2hlbHBlcnMudHBsOjIzMiIsIkluZGV4IjoyLCJ2YWx1ZSI6Ik9XOXhUMUpyTm1SNldXSm1jR0pHWW1SQ00wdE9aMHRUIn0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwiSW5kZXgiOjMsInZhbHVlIjoiYm1kalJtVlhlVmhrY2xka1R6RkdlbU5sVjFaNlJVcG4ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0MTAiLCJJbmRleCI6MSwidmFsdWUiOiJTMHhCYUZkbWNVTXZXakF2T1hNNWFGZE1VVXBDY25WdlIxbEZPVFpuTVdWUmNsVlJWbmxKYTNsWlZUMD0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0NjQiLCJJbmRleCI6MSwidmFsdWUiOiJZVFJpWmpRM1lUUXRNakF5T0MwMFpUTmpMVGhtTm1ZdE9HRmtNMlprT0RjellUbGgifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJJbmRleCI6MSwidmFsdWUiOiJhWEpuUTJWa1lWbGhjV1IyWmpsWFYyMVJlRzVQYzBJNVRreFFjMU14WlU4PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxMiwidmFsdWUiOiJPUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjEzLCJ2YWx1ZSI6Ik1nPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTQsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxNSwidmFsdWUiOiJOUT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE2LCJ2YWx1ZSI6Ik1RPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MTcsInZhbHVlIjoiTmc9PSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoxOCwidmFsdWUiOiJNVE09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjE5LCJ2YWx1ZSI6Ik1URT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjAsInZhbHVlIjoiTVRJPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsIkluZGV4IjoyMSwidmFsdWUiOiJPQT09In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwiSW5kZXgiOjIyLCJ2YWx1ZSI6Ik1BPT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJJbmRleCI6MjMsInZhbHVlIjoiTVRRPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjc5NCIsIkluZGV4IjoxLCJ2YWx1ZSI6Ik1YZDNOMGhHYlRFNVNHeHNNbVpEZDI5TVoxZElTMFZSYjFKWllUQk5WbWc9In0seyJTaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwiSW5kZXgiOjEsInZhbHVlIjoiWkdaUWJFWnBkazFrV0dFM2VEQkxRbVV6YzNOclQwTlFOblkxV2xvM1RtTT0ifSx7IlNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo4ODEiLCJJbmRleCI6MSwidmFsdWUiOiJhbmcyUlhZMFVqUkZaVUZJTkd4M2MzRkpkMmMyZUdSSVNVcGtNVVZrY1ZjPSJ9LHsiU2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJJbmRleCI6MCwidmFsdWUiOiJSalZuV25KSFEwNUJOV2RtUzIxamFBPT0ifV0sImRlcml2ZWQiOlsiNDRjZjc0OTg4ZGFjIl19
  .random.ledger-account-admin_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWFjY291bnQtYWRtaW4iLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiYzgwMzFhNzQ2MjZiIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjQ2NmI0Y2E4MzU2IiwiMWI5MGQ3NDZjMGYzIiwiZTJiMWYyYjVkZmZhIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzEwIiwiNDM3NDk0ODJjNTJkMCJdLCJ2YWx1ZSI6IlJqVm5XbkpIUTA1Qk5XZG1TMjFqYUE9PSIsIm91dHB1dCI6IlJqVm5XbkpIUTA1Qk5XZG1TMjFqYUE9PSJ9XX0=
  .random.ledger-account-editor_password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWFjY291bnQtZWRpdG9yIiwia2V5IjoicGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJpZCI6IjVmYzM5YmM5NWViYyIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjNhMWJhY2ZhMzhmMSIsIjViOWRjMDIwZmNjMSJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMCJdLCJ2YWx1ZSI6ImMyWklOMm81Vkc5dVUycDFiMHQ1VXc9PSIsIm91dHB1dCI6ImMyWklOMm81Vkc5dVUycDFiMHQ1VXc9PSJ9XX0=
  .random.ledger-keys_admin-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJhZG1pbi1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiN2E2MGU5ZjgxOTk2IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNDY2YjRjYTgzNTYiLCJlODI2MzYyZDk0NDMiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTAiLCI0Mzc0OTQ4MmM1MmQwIl0sInZhbHVlIjoiT1c5eFQxSnJObVI2V1dKbWNHSkdZbVJDTTB0T1owdFQiLCJvdXRwdXQiOiJPVzl4VDFKck5tUjZXV0ptY0dKR1ltUkNNMHRPWjB0VCJ9XX0=
  .random.ledger-keys_app.ini: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJhcHAuaW5pIiwicmVzdWx0cyI6W3siaWQiOiJmYjY3ZGRkN2E3NTYiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJwYXRoIjoiYjNhODIxNDA3YTllIiwibGFiZWwiOiJzZWNyZXQiLCJwbGFjZXMiOlsiNjJjNWFiYTE0NTM2IiwiNzkwZmU1M2NjMDEzIiwiMDI3NTUzNzIwMzFjIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzEwIiwiNDM3NDk0ODJjNTJkMCJdLCJ2YWx1ZSI6Ik1YZDNOMGhHYlRFNVNHeHNNbVpEZDI5TVoxZElTMFZSYjFKWllUQk5WbWc9Iiwib3V0cHV0IjoiTVhkM04waEdiVEU1U0d4c01tWkRkMjlNWjFkSVMwVlJiMUpaWVRCTlZtZz0ifSx7ImlkIjoiNGIwMjdkMzIwMjhmIiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwicGF0aCI6IjdiNDQzYjRmNDIwMyIsImxhYmVsIjoic2VjcmV0IiwicGxhY2VzIjpbIjEzNmJhZDcyMDkwNSIsIjlhNDAzZjdhNjNmMSIsIjFlYTY5NzIxNDU0ZCJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMSIsIjQzNzQ5NDgyYzUyZDEiXSwidmFsdWUiOiJaR1pRYkVacGRrMWtXR0UzZURCTFFtVXpjM05yVDBOUU5uWTFXbG8zVG1NPSIsIm91dHB1dCI6IlpHWlFiRVpwZGsxa1dHRTNlREJMUW1VemMzTnJUME5RTm5ZMVdsbzNUbU09In0seyJpZCI6IjcyMDBlNmJlMDdlOCIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsInBhdGgiOiJiZjY3Y2JiMjU2N2UiLCJsYWJlbCI6InNpZ25pbmdfa2V5IiwicGxhY2VzIjpbImU1NTRiODYwYTc3MyIsImIwOGY0NDBkNzRhNyIsImU2ZDcxNGVjMjUyNSJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMiIsIjQzNzQ5NDgyYzUyZDIiXSwidmFsdWUiOiJhbmcyUlhZMFVqUkZaVUZJTkd4M2MzRkpkMmMyZUdSSVNVcGtNVVZrY1ZjPSIsIm91dHB1dCI6Ik9UTXlNVGcwWkRnd1pUaGtPV0kzT1RaaFptWTVZVEZoT1RZMVlqQmtabUV5WlRoallUaGhOZz09In1dfQ==
  .random.ledger-keys_cache-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJjYWNoZS1wYXNzd29yZCIsInJlc3VsdHMiOlt7ImlkIjoiZTcwYTQwNDQ3MzY1IiwiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjZhZmY1OWExMDk3MiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMCIsIjQzNzQ5NDgyYzUyZDAiXSwidmFsdWUiOiJXRzFsVFhGSWFGZEpaR3gwZFZaTmJVTXhjV3M9Iiwib3V0cHV0IjoiV0cxbFRYRklhRmRKWkd4MGRWWk5iVU14Y1dzPSJ9XX0=
  .random.ledger-keys_cache-url: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJjYWNoZS11cmwiLCJyZXN1bHRzIjpbeyJpZCI6ImU3MGE0MDQ0NzM2NSIsImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwicGF0aCI6ImQ1YjIzODE3OGVjNSIsImxhYmVsIjoiLy8iLCJwbGFjZXMiOlsiY2VjN2QwMTFjMTkyIiwiMTg2NGU0NDlhOTQ3IiwiMWMxMDAyZWU4OWE4Il0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzEwIiwiNDM3NDk0ODJjNTJkMCJdLCJ2YWx1ZSI6IldHMWxUWEZJYUZkSlpHeDBkVlpOYlVNeGNXcz0iLCJvdXRwdXQiOiJXRzFsVFhGSWFGZEpaR3gwZFZaTmJVTXhjV3M9In1dfQ==
  .random.ledger-keys_encryption-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJlbmNyeXB0aW9uLWtleSIsInJlc3VsdHMiOlt7ImlkIjoiMjE5ZTI5MzViMGRhIiwiZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJiNmJlZWRlNjgwMTYiLCJjM2JlZjNkMWVjZDMiLCJjZWIzYzg1ZTNkYWMiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTAiLCI0Mzc0OTQ4MmM1MmQwIl0sInZhbHVlIjoiUzB4QmFGZG1jVU12V2pBdk9YTTVhRmRNVVVwQ2NuVnZSMWxGT1Rabk1XVlJjbFZSVm5sSmEzbFpWVDA9Iiwib3V0cHV0IjoiS0xBaFdmcUMvWjAvOXM5aFdMUUpCcnVvR1lFOTZnMWVRclVRVnlJa3lZVT0ifV19
  .random.ledger-keys_hashed-key: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJoYXNoZWQta2V5IiwicmVzdWx0cyI6W3siaWQiOiIwZGJkNTQxNGI4OGMiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsIjM5MDJjNTJmN2QwOCIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMCIsIjQzNzQ5NDgyYzUyZDAiXSwidmFsdWUiOiJhWEpuUTJWa1lWbGhjV1IyWmpsWFYyMVJlRzVQYzBJNVRreFFjMU14WlU4PSIsIm91dHB1dCI6Ik5UTXpZamMzTjJObU0yVmlNRGhqWldZd05ESmhOR0UxTkRVMVl6Um1ZbUkzWkRSalpEY3pZV1E1TW1ObE5EaGhOV0l3TldVMk9UVm1aR1ZsTjJRMk5BPT0ifV19
  .random.ledger-keys_instance-id: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJpbnN0YW5jZS1pZCIsInJlc3VsdHMiOlt7ImlkIjoiMGRmY2Q4NmM5ZDgwIiwiZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJkNWU2YzhiNWNhNjAiLCJlZjczMThlN2QyMjgiLCIwZTE5OGFjMTFiMTgiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTAiLCI0Mzc0OTQ4MmM1MmQwIl0sInZhbHVlIjoiWVRSaVpqUTNZVFF0TWpBeU9DMDBaVE5qTFRobU5tWXRPR0ZrTTJaa09EY3pZVGxoIiwib3V0cHV0IjoiWVRSaVpqUTNZVFF0TWpBeU9DMDBaVE5qTFRobU5tWXRPR0ZrTTJaa09EY3pZVGxoIn1dfQ==
  .random.ledger-keys_salt: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJzYWx0IiwicmVzdWx0cyI6W3siaWQiOiIyOWZhODEwMzZmYzUiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJjYmQ4ZTIxOWJlNTgiLCI3YWY2MGMxYzk2Y2MiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTAiLCI0Mzc0OTQ4MmM1MmQwIl0sInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifSx7ImlkIjoiOGJhMTNkNWRmMTUwIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYjNjZjRjYjExZjQ4IiwiNjRhY2Y2ZDBhN2RmIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzExIiwiNDM3NDk0ODJjNTJkMSJdLCJ2YWx1ZSI6Ik1nPT0iLCJvdXRwdXQiOiJPVEpqTlRFMlpHSmpPREJsIn0seyJpZCI6ImJmOGNiNzExNmMyZSIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImQ1YmI4YmNmYTNlZSIsIjI1NzgzMWVjYmJiNiJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMiIsIjQzNzQ5NDgyYzUyZDIiXSwidmFsdWUiOiJNVEk9Iiwib3V0cHV0IjoiT1RKak5URTJaR0pqT0RCbCJ9LHsiaWQiOiJiZTIzMTE2NzNmYjYiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJmMDY4NTMxYmE4ZDEiLCJmZmJhYzJiOGFjZGYiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTMiLCI0Mzc0OTQ4MmM1MmQzIl0sInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifSx7ImlkIjoiZmFjMDMxMmI3YzFhIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiMTkzNjBiY2MxNWYxIiwiOGQ3MWRhOWZiYWRlIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzE0IiwiNDM3NDk0ODJjNTJkNCJdLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJPVEpqTlRFMlpHSmpPREJsIn0seyJpZCI6IjdhMGEwYmU2MmIzMyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImIxNmZmZDAzY2Q2MyIsIjkyNTFlY2UwMzdkMSJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxNSIsIjQzNzQ5NDgyYzUyZDUiXSwidmFsdWUiOiJOZz09Iiwib3V0cHV0IjoiT1RKak5URTJaR0pqT0RCbCJ9LHsiaWQiOiJmZTVmMjhhMDI2YTciLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyIzYzM0MTk2YWVmMmMiLCI5OWFlNTA5OWU4MmYiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTYiLCI0Mzc0OTQ4MmM1MmQ2Il0sInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifSx7ImlkIjoiZWVjMmE4ZDBlZjU1IiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZWU5ZGNkYWQ1ZTliIiwiODFjMzcyOWY4ODczIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzE3IiwiNDM3NDk0ODJjNTJkNyJdLCJ2YWx1ZSI6Ik1URT0iLCJvdXRwdXQiOiJPVEpqTlRFMlpHSmpPREJsIn0seyJpZCI6IjMzMDU5ODBlYTlmNyIsImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbIjJiZjI1ZDE4YWMzMiIsIjRhOTk0MDNiYTVlOSJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxOCIsIjQzNzQ5NDgyYzUyZDgiXSwidmFsdWUiOiJNVEk9Iiwib3V0cHV0IjoiT1RKak5URTJaR0pqT0RCbCJ9LHsiaWQiOiI2OWNiOTcwYTExMDEiLCJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwicGF0aCI6ImUzYjBjNDQyOThmYyIsInBsYWNlcyI6WyJlNjI5M2E4ZjE3NTYiLCJiZDIxOTVmY2YzNTEiXSwicmV2aXNpb25zIjpbImRkZGIxYWY0MDJjMTkiLCI0Mzc0OTQ4MmM1MmQ5Il0sInZhbHVlIjoiT0E9PSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifSx7ImlkIjoiMDEzYjVkOGJhMjdhIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiYTNiZmIxNTQzMTQ3IiwiZjNhYjViYTlkMzEyIl0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzExMCIsIjQzNzQ5NDgyYzUyZDEwIl0sInZhbHVlIjoiTUE9PSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifSx7ImlkIjoiMmY4ZmVlNGUzZWZhIiwiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInBhdGgiOiJlM2IwYzQ0Mjk4ZmMiLCJwbGFjZXMiOlsiZDc0OGU1N2UzZWJmIiwiZjY3ZGZkZmEzZjQ1Il0sInJldmlzaW9ucyI6WyJkZGRiMWFmNDAyYzExMSIsIjQzNzQ5NDgyYzUyZDExIl0sInZhbHVlIjoiTVRRPSIsIm91dHB1dCI6Ik9USmpOVEUyWkdKak9EQmwifV19
  .random.ledger-keys_smtp-password: eyJraW5kIjoiU2VjcmV0Iiwic2VjcmV0IjoibGVkZ2VyLWtleXMiLCJrZXkiOiJzbXRwLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siaWQiOiIyZmFmMzc0NjUxZWEiLCJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJwYXRoIjoiZTNiMGM0NDI5OGZjIiwicGxhY2VzIjpbImI0NjZiNGNhODM1NiIsImU4MjYzNjJkOTQ0MyJdLCJyZXZpc2lvbnMiOlsiZGRkYjFhZjQwMmMxMCIsIjQzNzQ5NDgyYzUyZDAiXSwidmFsdWUiOiJibWRqUm1WWGVWaGtjbGRrVHpGR2VtTmxWMVo2UlVwbiIsIm91dHB1dCI6ImJtZGpSbVZYZVZoa2NsZGtUekZHZW1ObFYxWjZSVXBuIn1dfQ==
  pepper: NmEzMjIwNmJkN2QwMDRkMDJhNDQ0ODU4ZjYyMTBjMDMzMTJkZDNlZmQxZDg3OGY0OTcwYTM1MmY0ZTlkZmM1Nw==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:36:37Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "561"
  uid: 32abfd83-4552-44c9-90b8-60fdbd482acd
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:36:36Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-ledger-values-h3isc5yxza
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "506"
  uid: 3f96b6b0-e43c-477c-b3f0-c1f7e504fdad
type: Opaque
