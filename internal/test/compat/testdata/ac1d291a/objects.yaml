---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1508"
  uid: 4c29ffd8-6014-45c1-8276-f7bf33c43b31
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:31Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 5
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: cert-manager
    namespace: cert-manager
  evidence:
  - Helm release cert-manager/cert-manager (cert-manager 0.1.0, revision 1, deployed)
    has both ownership marks
  - 2 of 6 CRDs exist
  - Deployment cert-manager/cert-manager has labels app.kubernetes.io/name=cert-manager
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:31Z"
  name: cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: cert-manager
  releaseNamespace: cert-manager
  usedBy:
  - request/zae-vault
  - zaentrum/gateway/llm
  - zaentrum/postgres/archived
  - zaentrum/postgres/main
  - zaentrum/redis/cache
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "525"
  uid: 09717fc5-189a-4974-b5dc-6fdd86a238c1
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:10Z"
    message: clickhouse-operator is not installed
    observedGeneration: 1
    reason: NotInstalled
    status: "False"
    type: Ready
  consumers: 0
  evidence:
  - no Helm release clickhouse-operator-system/clickhouse-operator
  - 0 of 2 CRDs exist
  - no workload has the controller's labels or image
  lastTransitionTime: "2026-12-31T23:35:10Z"
  message: clickhouse-operator is not installed
  name: clickhouse-operator
  prerequisites:
  - cert-manager
  provenance: absent
  ready: false
  reason: NotInstalled
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1507"
  uid: 47e4c1cd-dc39-44c1-ae17-4754aea8b689
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:47Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 2
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: cnpg
    namespace: cnpg-system
  evidence:
  - Helm release cnpg-system/cnpg (cloudnative-pg 0.1.0, revision 1, deployed) has
    both ownership marks
  - 4 of 11 CRDs exist
  - Deployment cnpg-system/cnpg has labels app.kubernetes.io/name=cloudnative-pg
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:47Z"
  name: cloudnative-pg
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: cnpg
  releaseNamespace: cnpg-system
  usedBy:
  - zaentrum/postgres/archived
  - zaentrum/postgres/main
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: external-secrets
  resourceVersion: "970"
  uid: 46b290ee-96bf-410f-90e5-69c5ebcd49d4
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:57Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: external-secrets
    namespace: external-secrets
  evidence:
  - Helm release external-secrets/external-secrets (external-secrets 0.1.0, revision
    1, deployed) has both ownership marks
  - 2 of 25 CRDs exist
  - Deployment external-secrets/external-secrets has labels app.kubernetes.io/name=external-secrets
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:57Z"
  name: external-secrets
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: external-secrets
  releaseNamespace: external-secrets
  usedBy:
  - request/zae-vault
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "824"
  uid: 2abc7c93-1c46-4a44-aad1-9e9813d92f4f
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:46Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: litellm-operator
    namespace: litellm-operator-system
  evidence:
  - Helm release litellm-operator-system/litellm-operator (litellm-operator 0.1.0,
    revision 1, deployed) has both ownership marks
  - 2 of 10 CRDs exist
  - Deployment litellm-operator-system/litellm-operator has labels app.kubernetes.io/name=litellm-operator,control-plane=controller-manager
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:46Z"
  name: litellm-operator
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: litellm-operator
  releaseNamespace: litellm-operator-system
  usedBy:
  - zaentrum/gateway/llm
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1539"
  uid: 12c450b7-056d-44c4-ace8-aa62562563f8
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:37:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: plugin-barman-cloud
    namespace: cnpg-system
  evidence:
  - Helm release cnpg-system/plugin-barman-cloud (plugin-barman-cloud 0.1.0, revision
    1, deployed) has both ownership marks
  - 1 of 1 CRDs exist
  - Deployment cnpg-system/plugin-barman-cloud has labels app.kubernetes.io/name=plugin-barman-cloud
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:37:10Z"
  name: plugin-barman-cloud
  prerequisites:
  - cert-manager
  - cloudnative-pg
  provenance: owned
  ready: true
  reason: Ready
  releaseName: plugin-barman-cloud
  releaseNamespace: cnpg-system
  usedBy:
  - zaentrum/postgres/archived
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: redis-operator
  resourceVersion: "818"
  uid: 3cd508d9-b7e6-4986-a857-a0ac2d8559c1
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:45Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: redis-operator
    namespace: redis-operator
  evidence:
  - Helm release redis-operator/redis-operator (redis-operator 0.1.0, revision 1,
    deployed) has both ownership marks
  - 2 of 4 CRDs exist
  - Deployment redis-operator/redis-operator has labels app.kubernetes.io/name=redis-operator
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:45Z"
  name: redis-operator
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: redis-operator
  releaseNamespace: redis-operator
  usedBy:
  - zaentrum/redis/cache
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T23:35:08Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "968"
  uid: 5ab6fc2e-a0ec-4e4e-9098-11ea79d0a15d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:57Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: vault-config-operator
    namespace: vault-config-operator
  evidence:
  - Helm release vault-config-operator/vault-config-operator (vault-config-operator
    0.1.0, revision 1, deployed) has both ownership marks
  - 8 of 8 CRDs exist
  - Deployment vault-config-operator/vault-config-operator has labels app.kubernetes.io/name=vault-config-operator
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-31T23:35:57Z"
  name: vault-config-operator
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: vault-config-operator
  releaseNamespace: vault-config-operator
  usedBy:
  - request/zae-vault
---
apiVersion: services.zaentrum.io/v1alpha1
kind: CapabilityRequest
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:47Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "972"
  uid: 192651e2-8ca1-458f-928b-6869525bd8de
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
status:
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:57Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  observedGeneration: 1
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata:
  creationTimestamp: "2026-12-31T23:35:23Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "612"
  uid: 4b77228e-b821-4cb6-b858-41a6566fe05d
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:25Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:25Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:25Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    provenance: owned
    ref: HelmRelease/chat-librechat
  message: waiting for service gateway/llm
  observedGeneration: 1
  phase: Progressing
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ClickHouseInstance
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "605"
  uid: 2837cd86-8b16-42bd-af13-a3a57311ab1f
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:23Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "True"
    type: Reconciling
  datastore:
    mode: external
    provenance: external
    ref: Secret/missing
  message: Secret missing not found
  observedGeneration: 1
  phase: Blocked
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-31T23:35:23Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "1563"
  uid: c4778a43-35dc-43b2-9a56-e50a4ae9873f
spec:
  deletionPolicy: Delete
  postgresRef:
    name: main
status:
  applied:
    capabilities:
    - litellm-operator
    objects:
    - kind: LiteLLMInstance
      name: llm-gateway
      uid: 19747767-8f49-4df2-86d3-c692ed83ba52
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:31Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 1
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: litellm-operator
      namespace: litellm-operator-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:46Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:46Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:24Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 19747767-8f49-4df2-86d3-c692ed83ba52
    provenance: owned
    ref: LiteLLMInstance/llm-gateway
  message: waiting for Secret llm-gateway-master-key
  observedGeneration: 1
  phase: Progressing
  usedBy:
  - chatui/chat
---
apiVersion: services.zaentrum.io/v1alpha1
kind: MeilisearchInstance
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "715"
  uid: cdd4ffea-3843-4237-9f6f-3d273797bdae
spec:
  deletionPolicy: Delete
  mode: managed
status:
  applied:
    mode: managed
    objects:
    - kind: Secret
      name: find-meilisearch-auth
    - kind: HelmRelease
      name: find-meilisearch
    ref: HelmRelease/find-meilisearch
  binding:
    name: find-meilisearch-connection
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:23Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:35Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  datastore:
    chartVersion: 0.1.0
    mode: managed
    provenance: owned
    ref: HelmRelease/find-meilisearch
  message: using HelmRelease/find-meilisearch
  observedGeneration: 1
  phase: Ready
  usedBy:
  - chatui/chat
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresArchive
metadata:
  creationTimestamp: "2026-12-31T23:37:11Z"
  generation: 2
  name: archived-20261231233710-3d991d
  namespace: zaentrum
  resourceVersion: "1556"
  uid: e87f68b2-e432-42d8-8240-0c0b0d5599b0
spec:
  cluster: archived
  database:
    collate: C.UTF-8
    ctype: C.UTF-8
    encoding: UTF8
    name: app
    owner: app
  destination: s3://backups/zae
  endpoint: http://127.0.0.1:9
  secretName: s3
  service: archived
  storage: 1Gi
status:
  backups:
  - name: archived-20261231233710-3d991d-20261231233711
    phase: Pending
    startedAt: "2026-12-31T23:37:11Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T23:37:07Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1561"
  uid: 7e8c81b5-cbd5-4b51-bc98-9083072fc0b5
spec:
  acceptDataLoss: unverified
  backup:
    destination: s3://backups/zae
    endpoint: http://127.0.0.1:9
    retention: 30d
    schedule: 0 3 * * *
    secretName: s3
  deletionPolicy: Delete
  mode: managed
status:
  applied:
    capabilities:
    - cloudnative-pg
    - plugin-barman-cloud
    mode: managed
    objects:
    - kind: Cluster
      name: archived
      uid: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
    ref: Cluster/archived
  backup:
    archive: archived-20261231233710-3d991d
    dueAt: "2027-01-01T03:00:00Z"
  binding:
    name: archived-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:37:07Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:37:07Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  - bundledChartVersion: 0.1.0
    consumers: 1
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: plugin-barman-cloud
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:37:10Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T23:37:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:37:11Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:37:11Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:37:11Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2026-12-31T23:37:11Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
    mode: managed
    objectUID: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "1560"
  uid: ade5fcea-51e8-4479-a9f8-c0e6f1f66c8d
spec:
  deletionPolicy: Delete
  managed:
    overrides:
      description: Bücher
    storage: 2Gi
  mode: managed
status:
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: main
      uid: f32b93de-32f6-4e74-b371-d915bd71c87f
    ref: Cluster/main
  binding:
    name: main-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:31Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:47Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:47Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:50Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:50Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:50Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: f32b93de-32f6-4e74-b371-d915bd71c87f
    mode: managed
    objectUID: f32b93de-32f6-4e74-b371-d915bd71c87f
    provenance: owned
    ref: Cluster/main
  message: using Cluster/main
  observedGeneration: 1
  phase: Ready
  usedBy:
  - addon/example
  - gateway/llm
---
apiVersion: services.zaentrum.io/v1alpha1
kind: RedisInstance
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "1562"
  uid: 62ccc360-9329-4b02-8795-70c07ea51150
spec:
  deletionPolicy: Retain
  mode: managed
  type: replication
status:
  applied:
    capabilities:
    - redis-operator
    mode: managed
    objects:
    - kind: Secret
      name: cache-redis-repl-auth
    - kind: RedisReplication
      name: cache-redis-repl
      uid: 19012367-d66d-4889-8514-557318cffe57
    ref: RedisReplication/cache-redis-repl
    type: replication
  binding:
    name: cache-redis-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:31Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 1
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: redis-operator
      namespace: redis-operator
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:35:45Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:45Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:35:23Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:35:23Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T23:35:23Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 19012367-d66d-4889-8514-557318cffe57
    provenance: owned
    ref: RedisReplication/cache-redis-repl
    type: replication
  message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
    cache-redis-repl'
  observedGeneration: 1
  phase: Progressing
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"d7719a4f-70a4-4cf1-91bc-5a23618121e4","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2026-12-31T23:36:17Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1123"
  uid: d7719a4f-70a4-4cf1-91bc-5a23618121e4
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:18Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ServiceAccount
    partial: true
  message: applied 1 object
  objects: 1
  observedGeneration: 1
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"1d88fb2b-df33-4425-b5ae-0d65d52adb41","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-31T23:35:34Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "808"
  uid: 1d88fb2b-df33-4425-b5ae-0d65d52adb41
spec:
  isolateFailures: true
  parameters:
  - name: config
    value:
      annotationPrefix: argocd.zaentrum.io
      defaults:
        cluster-resource-blacklist: '[]'
        cluster-resource-whitelist: '[]'
        namespace-resource-blacklist: '[]'
        namespace-resource-whitelist: '[{"group":"*","kind":"*"}]'
        on-delete-purge: "false"
        source-repos: '[]'
        sync-windows: '[]'
      mode: Always
      namespaceLabel: tenancy.zaentrum.io/tenant
      reservedNamespaces:
      - zaentrum
      - argocd
  - name: tenants
    valueFrom:
      objectFieldRef:
        apiVersion: tenancy.zaentrum.io/v1alpha1
        jsonPath: .items
        kind: Tenant
  - name: namespaces
    valueFrom:
      objectFieldRef:
        apiVersion: v1
        jsonPath: .items
        kind: Namespace
  - name: integrationConfig
    valueFrom:
      objectFieldRef:
        apiVersion: tenancy.zaentrum.io/v1alpha1
        jsonPath: .spec
        kind: IntegrationConfig
        name: default
        namespace: zaentrum
  templateRef:
    name: zae-argocd
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:42Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: applied 1 object
  objects: 1
  observedGeneration: 1
  outputs:
    warning: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"ed7401a8-1749-47b4-996f-646b2dd13265","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: f6415a83b8dba4729506f1340b20d70d4ef224ebb0f1c309b2414db65dc4d808
  creationTimestamp: "2026-12-31T23:35:41Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1d88fb2b-df33-4425-b5ae-0d65d52adb41
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "801"
  uid: ed7401a8-1749-47b4-996f-646b2dd13265
spec:
  parameters:
  - name: tenant
    value: acme
  - name: namespaces
    value:
    - acme-dev
  - name: accessControl
    value: '{"owners":{"groups":["acme-leads"]},"viewers":{"users":["ann"]}}'
  - name: privilegedGroups
    value:
    - platform-admins
  - name: settings
    value:
      cluster-resource-blacklist: '[]'
      cluster-resource-whitelist: '[]'
      enabled: "true"
      namespace-resource-blacklist: '[]'
      namespace-resource-whitelist: '[{"group":"*","kind":"*"}]'
      on-delete-purge: "false"
      source-repos: '[]'
      sync-windows: '[]'
  templateRef:
    name: zae-argocd-project
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-31T23:35:44Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: argoproj.io/v1alpha1
    kind: AppProject
  message: applied 1 object
  objects: 1
  observedGeneration: 1
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"d3d3477b-3494-402b-9ba2-6a2411523c6e","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-31T23:35:48Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "1014"
  uid: d3d3477b-3494-402b-9ba2-6a2411523c6e
spec:
  isolateFailures: true
  parameters:
  - name: tenants
    valueFrom:
      objectFieldRef:
        apiVersion: tenancy.zaentrum.io/v1alpha1
        jsonPath: .items
        kind: Tenant
  - name: namespaces
    valueFrom:
      objectFieldRef:
        apiVersion: v1
        jsonPath: .items
        kind: Namespace
  templateRef:
    name: zae-vault
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:02Z"
    message: applied 7 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: redhatcop.redhat.io/v1alpha1
    kind: Namespace
  - apiVersion: redhatcop.redhat.io/v1alpha1
    kind: SecretEngineMount
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: applied 7 objects
  objects: 7
  observedGeneration: 1
  outputs:
    namespaceEverReconciled: {}
    namespaceLastError: {}
    secretEngineMountEverReconciled: {}
    secretEngineMountLastError: {}
    warning: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"f32bb9f6-45b8-4351-a9d7-bc3e89b84a04","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: bac9b042ec585d37a041e0de33b69a69b861df27cf53aa50dfa43df61ce1aeae
  creationTimestamp: "2026-12-31T23:36:01Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: d3d3477b-3494-402b-9ba2-6a2411523c6e
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "1004"
  uid: f32bb9f6-45b8-4351-a9d7-bc3e89b84a04
spec:
  isolateFailures: true
  parameters:
  - name: tenant
    value: acme
  - name: knownTenants
    value: acme
  - name: serviceAccounts
    valueFrom:
      objectFieldRef:
        apiVersion: v1
        jsonPath: .items
        kind: ServiceAccount
        namespaceSelector:
          matchLabels:
            tenancy.zaentrum.io/tenant: acme
  - name: accessControl
    value: '{"owners":{"groups":["acme-leads"]},"viewers":{"users":["ann"]}}'
  templateRef:
    name: zae-vault-core
status:
  applied: true
  chartDigest: sha256:7d51455139e7b1c1458861e12c6f4ac230cfcf69318418bf2b9d4bcfadad6b96
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:03Z"
    message: applied 2 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: redhatcop.redhat.io/v1alpha1
    kind: AuthEngineMount
  - apiVersion: redhatcop.redhat.io/v1alpha1
    kind: KubernetesAuthEngineConfig
  message: applied 2 objects
  objects: 2
  observedGeneration: 1
  outputs:
    authEngineMountEverReconciled: {}
    authEngineMountLastError: {}
    kubernetesAuthEngineConfigEverReconciled: {}
    kubernetesAuthEngineConfigLastError: {}
    kubernetesAuthEngineRoleEverReconciled: {}
    kubernetesAuthEngineRoleLastError: {}
    oidcAuthEngineConfigEverReconciled: {}
    oidcAuthEngineConfigLastError: {}
    oidcAuthEngineRoleEverReconciled: {}
    oidcAuthEngineRoleLastError: {}
    policyEverReconciled: {}
    policyLastError: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"9e979ea3-8bbb-45f9-aa8d-f58e0514d4c7"}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: ffbe8d1cfdd33d9d156519f0ad1c5e0ba88b049b8679bbf01b215ffc1a0e2f58
  creationTimestamp: "2026-12-31T23:36:01Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: d3d3477b-3494-402b-9ba2-6a2411523c6e
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "1000"
  uid: 9e979ea3-8bbb-45f9-aa8d-f58e0514d4c7
spec:
  isolateFailures: true
  parameters:
  - name: tenant
    value: acme
  - name: knownTenants
    value: acme
  - name: serviceAccounts
    valueFrom:
      objectFieldRef:
        apiVersion: v1
        jsonPath: .items
        kind: ServiceAccount
        namespaceSelector:
          matchLabels:
            tenancy.zaentrum.io/tenant: acme
  - name: deployments
    valueFrom:
      objectFieldRef:
        apiVersion: apps/v1
        jsonPath: .items
        kind: Deployment
        namespaceSelector:
          matchLabels:
            tenancy.zaentrum.io/tenant: acme
  templateRef:
    name: zae-vault-eso
status:
  applied: true
  chartDigest: sha256:7d51455139e7b1c1458861e12c6f4ac230cfcf69318418bf2b9d4bcfadad6b96
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:03Z"
    message: applied 0 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  message: applied 0 objects
  observedGeneration: 1
  outputs:
    externalSecretMessage: {}
    externalSecretReady: {}
    secretStoreMessage: {}
    secretStoreReady: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2026-12-31T23:36:17Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1118"
  uid: 37bb2739-bafb-41d9-9162-d306148d7203
spec:
  gotemplate: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: shared, namespace: zaentrum, annotations: {templates.zaentrum.io/ownership: Fields}}
    imagePullSecrets: [{name: added}]
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "712"
  uid: c9ad93ba-32d6-4fca-a558-1b661184f7e7
spec:
  gotemplate: |
    {{- /* Renders one child per tenant. An error here stops all tenants, so their text is only quoted and passed on. */}}
    {{- $config := .parameters.config }}
    {{- $enabledKey := print $config.annotationPrefix "/enabled" }}

    {{- $privileged := get (get .parameters.integrationConfig "accessControl" | default dict) "privileged" }}
    {{- if not (kindIs "map" $privileged) }}
    {{-   fail "the IntegrationConfig must set spec.accessControl.privileged to an object" }}
    {{- end }}
    {{- range $field := list "namespaces" "groups" }}
    {{-   if not (kindIs "slice" (dig $field list $privileged)) }}
    {{-     fail (printf "accessControl.privileged.%s must be a list" $field) }}
    {{-   end }}
    {{-   range dig $field list $privileged }}
    {{-     if not (and (kindIs "string" .) .) }}
    {{-       fail (printf "accessControl.privileged.%s must contain only non-empty strings" $field) }}
    {{-     end }}
    {{-   end }}
    {{- end }}
    {{- $patterns := dig "namespaces" list $privileged }}
    {{- /* Reject an invalid pattern even if there is no namespace to match it against. */}}
    {{- range $patterns }}{{ $_ := mustRegexMatch . "" }}{{ end }}

    {{- /* A mistyped opt-in gets a child too, which refuses it. Skipping the tenant could delete its project. */}}
    {{- $namespaces := dict }}
    {{- range .parameters.tenants }}
    {{-   $enabled := dig $enabledKey "false" (get .metadata "annotations" | default dict) }}
    {{-   if or (eq $config.mode "Always") (and (eq $config.mode "OnAnnotation") (ne $enabled "false")) }}
    {{-     $_ := set $namespaces .metadata.name dict }}
    {{-   end }}
    {{- end }}

    {{- range .parameters.namespaces }}
    {{-   $name := .metadata.name }}
    {{-   $tenant := get (get .metadata "labels" | default dict) $config.namespaceLabel }}
    {{-   if and (hasKey $namespaces $tenant) (not (has $name $config.reservedNamespaces)) }}
    {{-     $allowed := true }}
    {{-     range $patterns }}{{ if mustRegexMatch . $name }}{{ $allowed = false }}{{ end }}{{ end }}
    {{-     if $allowed }}{{ $_ := set (get $namespaces $tenant) $name true }}{{ end }}
    {{-   end }}
    {{- end }}

    {{- range .parameters.tenants }}
    {{- $name := .metadata.name }}
    {{- if not (hasKey $namespaces $name) }}{{ continue }}{{ end }}
    {{- $annotations := get .metadata "annotations" | default dict }}
    {{- $access := get (get . "spec" | default dict) "accessControl" | default dict }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata:
      {{- /* The child refuses an invalid name, but needs a valid name itself. */}}
      name: {{ $.instance.name }}-{{ if or (gt (len $name) 63) (regexMatch `[A-Z_]|\.[-.]|-\.` $name) }}{{ sha256sum $name }}{{ else }}{{ $name }}{{ end }}
      annotations:
        templates.zaentrum.io/grant: "true"
      {{- template "warning" $access }}
    spec:
      templateRef:
        name: {{ $.instance.name }}-project
      parameters:
        - name: tenant
          value: {{ $name | quote }}
        - name: namespaces
          value: {{ get $namespaces $name | keys | toJson }}
        - name: accessControl
          value: {{ toJson $access | quote }}
        - name: privilegedGroups
          value: {{ dig "groups" list $privileged | toJson }}
        - name: settings
          value:
            enabled: {{ eq $config.mode "Always" | ternary "true" (get $annotations $enabledKey) | quote }}
            {{- range $key, $default := $config.defaults }}
            {{ $key }}: {{ dig (print $config.annotationPrefix "/" $key) $default $annotations | quote }}
            {{- end }}
    {{- end }}

    {{- define "warning" }}
    {{-   $members := list }}
    {{-   range $role := list "owners" "editors" "viewers" }}
    {{-     if and (kindIs "map" $) (kindIs "map" (get $ $role)) }}{{ $members = concat $members (pick (get $ $role) "users" "groups" | values | compact) }}{{ end }}
    {{-   end }}
    {{-   if not $members }}
        tenancy.zaentrum.io/warning: the tenant has no members
    {{-   end }}
    {{- end }}
  ignoreFields:
  - metadata.finalizers
  - spec.roles[*].jwtTokens
  outputs:
  - apiVersion: templates.zaentrum.io/v1alpha1
    jsonPath: .metadata.annotations.tenancy\.zaentrum\.io/warning
    kind: TemplateInstance
    name: warning
  parameters:
  - name: tenants
    required: true
  - name: namespaces
    required: true
  - name: integrationConfig
    required: true
  - name: config
    required: true
  sync: strict
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "773"
  uid: 1cab1d7f-a946-4df4-b56e-5dbfb345f6dd
spec:
  gotemplate: |
    {{- /* Validates .settings, which holds raw annotation values, and stores the lists in .spec. */}}
    {{- define "settings" }}
    {{-   range $key, $text := .settings }}
    {{-     if eq $key "enabled" "on-delete-purge" }}
    {{-       if not (eq $text "true" "false") }}
    {{-         fail (printf "%s must be exactly \"true\" or \"false\", got %.80q" $key $text) }}
    {{-       end }}
    {{-     else if ne $text "[]" }}
    {{-       $items := fromJson $text }}
    {{-       if not (kindIs "slice" $items) }}{{ fail (printf "%s must be a JSON list, got %.80q" $key $text) }}{{ end }}
    {{-       range $i, $item := $items }}
    {{-         $arg := dict "path" (printf "%s[%d]" $key $i) "value" $item }}
    {{-         if eq $key "source-repos" }}{{ template "repository" $arg }}
    {{-         else if eq $key "sync-windows" }}{{ template "window" $arg }}
    {{-         else }}{{ template "resource" $arg }}
    {{-         end }}
    {{-       end }}
    {{-       if $items }}{{ $_ := set $.spec (camelcase $key | untitle) (uniq $items) }}{{ end }}
    {{-     end }}
    {{-   end }}
    {{- end }}

    {{- define "string" }}
    {{-   if not (and (kindIs "string" .value) (regexMatch .pattern .value)) }}
    {{-     fail (printf "%s must be %s, got %.80s" .path .want (toJson .value)) }}
    {{-   end }}
    {{- end }}

    {{- define "object" }}
    {{-   if not (kindIs "map" .value) }}{{ fail (printf "%s must be an object" .path) }}{{ end }}
    {{-   range keys .value }}
    {{-     if not (has . $.fields) }}{{ fail (printf "%s has the unknown field %.80q" $.path .) }}{{ end }}
    {{-   end }}
    {{- end }}

    {{- define "repository" }}
    {{-   template "string" dict "path" .path "value" .value "pattern" `^[!-~]+$` "want" "a repository URL or pattern" }}
    {{-   if eq .value "!*" }}{{ fail (printf "%s: Argo CD refuses \"!*\"; use an empty list" .path) }}{{ end }}
    {{- end }}

    {{- define "resource" }}
    {{-   template "object" set . "fields" (list "group" "kind") }}
    {{-   template "string" dict "path" (print .path ".group") "value" (index .value "group") "pattern" `^[-a-z0-9.*]*$` "want" `an API group or ""` }}
    {{-   template "string" dict "path" (print .path ".kind") "value" (index .value "kind") "pattern" `^[A-Z*][A-Za-z0-9*]*$` "want" "a kind such as Secret" }}
    {{- end }}

    {{- define "window" }}
    {{-   template "object" set . "fields" (list "kind" "schedule" "duration" "timeZone" "manualSync" "applications" "namespaces" "clusters") }}
    {{-   $window := .value }}
    {{-   template "string" dict "path" (print .path ".kind") "value" (index $window "kind") "pattern" `^(allow|deny)$` "want" "allow or deny" }}
    {{-   template "string" dict "path" (print .path ".schedule") "value" (index $window "schedule") "pattern" `^[-\w*?,/]+( +[-\w*?,/]+){4}$` "want" "five cron fields" }}
    {{-   template "string" dict "path" (print .path ".duration") "value" (index $window "duration") "pattern" `^(\d+(\.\d+)?[hms])+$` "want" "a duration such as 1h30m" }}
    {{-   template "string" dict "path" (print .path ".timeZone") "value" (dig "timeZone" "UTC" $window) "pattern" `^[-+\w/]+$` "want" "a time zone name" }}
    {{-   if not (kindIs "bool" (dig "manualSync" false $window)) }}{{ fail (printf "%s.manualSync must be a boolean" .path) }}{{ end }}
    {{-   range $field := list "applications" "namespaces" "clusters" }}
    {{-     if not (kindIs "slice" (dig $field list $window)) }}{{ fail (printf "%s.%s must be a list" $.path $field) }}{{ end }}
    {{-     range dig $field list $window }}
    {{-       template "string" dict "path" (print $.path "." $field) "value" . "pattern" `^[!-~]+$` "want" "names or patterns" }}
    {{-     end }}
    {{-   end }}
    {{- /* Match what Argo CD writes back with a token, or strict sync would deny the write. */}}
    {{-   $_ := set $window "timeZone" (dig "timeZone" "UTC" $window) }}
    {{-   range $field, $value := $window }}{{ if not $value }}{{ $_ := unset $window $field }}{{ end }}{{ end }}
    {{-   if not (pick $window "applications" "namespaces" "clusters") }}
    {{-     fail (printf "%s must select applications, namespaces or clusters" .path) }}
    {{-   end }}
    {{- end }}

    {{- /* Renders one AppProject. Empty lists are explicit, so that an adopted project loses its previous entries. */}}
    {{- $tenant := .parameters.tenant }}
    {{- if or (gt (len $tenant) 63) (not (regexMatch `^[-a-z0-9]+$` $tenant)) }}
    {{-   fail (printf "the tenant name %q is not a DNS label" $tenant) }}
    {{- end }}
    {{- if eq $tenant "default" }}{{ fail "the name \"default\" is reserved for Argo CD's own project" }}{{ end }}

    {{- $spec := dict }}
    {{- template "settings" dict "settings" .parameters.settings "spec" $spec }}
    {{- /* Argo CD reads an omitted namespaced allow list as "allow everything". */}}
    {{- if not (hasKey $spec "namespaceResourceWhitelist") }}
    {{-   $_ := set $spec "namespaceResourceBlacklist" (list (dict "group" "*" "kind" "*")) }}
    {{- end }}
    {{- range list "sourceRepos" "sourceNamespaces" "syncWindows" "clusterResourceWhitelist" "clusterResourceBlacklist" "namespaceResourceWhitelist" "namespaceResourceBlacklist" }}
    {{-   if not (hasKey $spec .) }}{{ $_ := set $spec . list }}{{ end }}
    {{- end }}
    {{- $access := mustFromJson .parameters.accessControl }}
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata:
      name: {{ $tenant | quote }}
      namespace: {{ .parameters.argocd.namespace | quote }}
      {{- if ne (get .parameters.settings "on-delete-purge") "true" }}
      annotations:
        templates.zaentrum.io/deletion-policy: Orphan
      {{- end }}
    spec:
      {{- range $field, $items := $spec }}
      {{ $field }}: {{ toJson $items }}
      {{- end }}
      {{- with .parameters.namespaces }}
      destinations:
        {{- range . }}
        - server: {{ $.parameters.argocd.server | quote }}
          namespace: {{ quote . }}
        {{- end }}
      {{- else }}
      destinations: []
      {{- end }}
      roles:
        {{- range $role := .parameters.roles }}
        - name: {{ $tenant }}-{{ $role.name }}
          policies:
            {{- range $role.allow }}
            - "p, proj:{{ $tenant }}:{{ $tenant }}-{{ $role.name }}, {{ . }}, {{ $tenant }}/*, allow"
            {{- end }}
          {{- $members := get $access $role.members | default dict }}
          {{- with concat (get $members "users" | default list) (get $members "groups" | default list) $.parameters.privilegedGroups | uniq }}
          groups:
            {{- range . }}
            {{- /* Argo CD pastes each name into a CSV policy line, where proj: and role: refer to roles. */}}
            {{- if or (not .) (ne (quote .) (print `"` (trim . | replace `\` `\\`) `"`)) (hasPrefix "proj:" .) (hasPrefix "role:" .) }}
            {{-   fail (printf "invalid user or group %.80q: it must be printable, without double quotes, surrounding spaces or the prefix proj: or role:" .) }}
            {{- end }}
            - {{ contains "," . | ternary (print `"` . `"`) . | quote }}
            {{- end }}
          {{- end }}
        {{- end }}
  ignoreFields:
  - metadata.finalizers
  - spec.roles[*].jwtTokens
  parameters:
  - name: tenant
    required: true
  - name: namespaces
    required: true
  - name: accessControl
    required: true
  - name: privilegedGroups
    required: true
  - name: settings
    required: true
  - name: argocd
    value:
      namespace: argocd
      server: https://kubernetes.default.svc
  - name: roles
    value:
    - allow:
      - applications, *
      - repositories, get
      - logs, get
      - exec, create
      members: owners
      name: owner
    - allow:
      - applications, get
      - applications, create
      - applications, update
      - applications, sync
      - applications, action/*
      - repositories, get
      - logs, get
      members: editors
      name: edit
    - allow:
      - applications, get
      - repositories, get
      - logs, get
      members: viewers
      name: view
  sync: strict
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:47Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "861"
  uid: ea22d138-4be0-4855-8cf7-6715988d5bb2
spec:
  gotemplate: |
    {{- $settings := .parameters.settings }}

    {{- /* Skip invalid names: an error here would stop every tenant. */}}
    {{- $tenants := dict }}
    {{- $skipped := dict }}
    {{- range .parameters.tenants }}
    {{-   $name := .metadata.name }}
    {{-   if not (regexMatch "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$" $name) }}
    {{-     $_ := set $skipped $name "the name is not a DNS label (lowercase letters, digits and hyphens, no dots)" }}
    {{-   else if gt (len $name) 63 }}
    {{-     $_ := set $skipped $name "the name is longer than 63 characters" }}
    {{-   else if eq $name $settings.sharedNamespace }}
    {{-     $_ := set $skipped $name "the name is that of the shared Vault namespace" }}
    {{-   else if has $name $settings.reservedNamespaces }}
    {{-     $_ := set $skipped $name "the name is reserved in Vault" }}
    {{-   else }}
    {{-     $_ := set $tenants $name (get (get . "spec" | default dict) "accessControl" | default dict) }}
    {{-   end }}
    {{- end }}

    {{- $hasNamespace := dict }}
    {{- range .parameters.namespaces }}
    {{-   if not (hasKey .metadata "deletionTimestamp") }}
    {{-     $_ := set $hasNamespace (get (get .metadata "labels" | default dict) $settings.namespaceLabel) true }}
    {{-   end }}
    {{- end }}
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: zae-vault-skipped-tenants
    data: {{ toJson $skipped }}

    {{- /* The parent owns the data, so that it outlives a tenant's last namespace. An explicit Delete policy would also delete adopted data. */}}
    {{- range $name := append (keys $tenants) $settings.sharedNamespace }}
    ---
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: Namespace
    metadata:
      name: {{ quote $name }}
      namespace: {{ quote $settings.configNamespace }}
      {{- if eq $settings.deletionPolicy "Orphan" }}
      annotations:
        templates.zaentrum.io/deletion-policy: Orphan
      {{- end }}
    spec:
      connection: {{ toJson $settings.connection }}
      authentication: {{ toJson $settings.authentication }}
      name: {{ quote $name }}
    ---
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: SecretEngineMount
    metadata:
      name: {{ $name }}-kv
      namespace: {{ quote $settings.configNamespace }}
      annotations:
        templates.zaentrum.io/requires: Namespace/{{ $settings.configNamespace }}/{{ $name }}
      {{- if eq $settings.deletionPolicy "Orphan" }}
        templates.zaentrum.io/deletion-policy: Orphan
      {{- end }}
    spec:
      connection: {{ toJson $settings.connection }}
      authentication: {{ merge (dict "targetNamespace" $name) $settings.authentication | toJson }}
      name: kv
      type: kv
      options: {version: "2"}
      {{- /* Without listingVisibility, vault-config-operator never adds its finalizer. */}}
      config: {listingVisibility: hidden}
    {{- end }}

    {{- /* A namespaceSelector without a match fails the instance, so a tenant without a namespace gets no children. */}}
    {{- $known := keys $tenants | join "," | quote }}
    {{- range $name, $accessControl := $tenants }}
    {{- if hasKey $hasNamespace $name }}
    {{- $selector := dict "matchLabels" (dict $settings.namespaceLabel $name) | toJson }}
    {{- range $slice := $settings.slices }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata:
      name: zae-vault-{{ $name }}{{ if eq $slice "eso" }}.eso{{ end }}
      annotations:
        templates.zaentrum.io/grant: "true"
        {{- /* A new tenant must get no access to a Vault namespace that belongs to someone else. */}}
        templates.zaentrum.io/requires: {{ printf "SecretEngineMount/%s/%s-kv,SecretEngineMount/%[1]s/%[3]s-kv" $settings.configNamespace $name $settings.sharedNamespace }}
      {{- if and $settings.sso (eq $slice "core") }}{{ template "warning" $accessControl }}{{ end }}
    spec:
      templateRef:
        name: zae-vault-{{ $slice }}
      isolateFailures: true
      parameters:
        - name: tenant
          value: {{ quote $name }}
        - name: knownTenants
          value: {{ $known }}
        - name: serviceAccounts
          valueFrom:
            objectFieldRef: {apiVersion: v1, kind: ServiceAccount, jsonPath: .items, namespaceSelector: {{ $selector }}}
        {{- if eq $slice "eso" }}
        - name: deployments
          valueFrom:
            objectFieldRef: {apiVersion: apps/v1, kind: Deployment, jsonPath: .items, namespaceSelector: {{ $selector }}}
        {{- else }}
        - name: accessControl
          value: {{ toJson $accessControl | quote }}
        {{- end }}
    {{- end }}
    {{- end }}
    {{- end }}

    {{- define "warning" }}
    {{-   $members := list }}
    {{-   range $role := list "owners" "editors" "viewers" }}
    {{-     if and (kindIs "map" $) (kindIs "map" (get $ $role)) }}{{ $members = concat $members (pick (get $ $role) "users" "groups" | values | compact) }}{{ end }}
    {{-   end }}
    {{-   if not $members }}
        tenancy.zaentrum.io/warning: the tenant has no members
    {{-   end }}
    {{- end }}
  outputs:
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: Namespace
    name: namespaceEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: Namespace
    name: namespaceLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: SecretEngineMount
    name: secretEngineMountEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: SecretEngineMount
    name: secretEngineMountLastError
  - apiVersion: templates.zaentrum.io/v1alpha1
    jsonPath: .metadata.annotations.tenancy\.zaentrum\.io/warning
    kind: TemplateInstance
    name: warning
  parameters:
  - name: tenants
    required: true
  - name: namespaces
    required: true
  - name: settings
    value:
      address: https://vault.example.org
      annotationPrefix: vault.stakater.com
      authentication:
        path: kubernetes
        role: zae-vault
        serviceAccount:
          name: zae-vault
      configNamespace: zae-vault
      connection:
        address: https://vault.example.org
      deletionPolicy: Delete
      namespaceLabel: tenancy.zaentrum.io/tenant
      reservedNamespaces:
      - root
      - sys
      - audit
      - auth
      - cubbyhole
      - identity
      sharedNamespace: shared
      slices:
      - core
      - eso
      sso: false
      version: 0.3.0
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:47Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "992"
  uid: d04daa48-8040-4ce1-9d61-07f10f92fe91
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:34857/charts
        version: 0.3.0
    releaseName: vault
    valuesTemplate: |
      {{- /* Tenant text goes through quote: toJson leaves some control characters unescaped, which YAML rejects. */}}
      {{- define "annotations" -}}
      { {{- range $key, $value := get .metadata "annotations" | default dict }}
      {{- if hasPrefix $.prefix $key }}{{ quote $key }}: {{ quote $value }}, {{ end }}
      {{- end -}} }
      {{- end }}
      {{- $prefix := print .parameters.settings.bootstrap.annotationPrefix "/" }}
      {{ toYaml .parameters.settings }}
      tenant: {{ quote .parameters.tenant }}
      knownTenants: {{ quote .parameters.knownTenants }}
      accessControl: {{ quote .parameters.accessControl }}
      serviceAccounts: {{ if not .parameters.serviceAccounts }}[]{{ end }}
      {{- range .parameters.serviceAccounts }}
        - name: {{ quote .metadata.name }}
          namespace: {{ quote .metadata.namespace }}
          annotations: {{ template "annotations" dict "metadata" .metadata "prefix" $prefix }}
      {{- end }}
      deployments: {{ if not .parameters.deployments }}[]{{ end }}
      {{- range .parameters.deployments }}
        - name: {{ quote .metadata.name }}
          namespace: {{ quote .metadata.namespace }}
          serviceAccount: {{ dig "spec" "template" "spec" "serviceAccountName" "" . | default "default" | quote }}
          annotations: {{ template "annotations" dict "metadata" .metadata "prefix" $prefix }}
          podAnnotations: {{ template "annotations" dict "metadata" (dig "spec" "template" "metadata" dict .) "prefix" $prefix }}
      {{- end }}
    version: v4
  outputs:
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: AuthEngineMount
    name: authEngineMountEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: AuthEngineMount
    name: authEngineMountLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: KubernetesAuthEngineConfig
    name: kubernetesAuthEngineConfigEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: KubernetesAuthEngineConfig
    name: kubernetesAuthEngineConfigLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: KubernetesAuthEngineRole
    name: kubernetesAuthEngineRoleEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: KubernetesAuthEngineRole
    name: kubernetesAuthEngineRoleLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: JWTOIDCAuthEngineConfig
    name: oidcAuthEngineConfigEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: JWTOIDCAuthEngineConfig
    name: oidcAuthEngineConfigLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: JWTOIDCAuthEngineRole
    name: oidcAuthEngineRoleEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: JWTOIDCAuthEngineRole
    name: oidcAuthEngineRoleLastError
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileSuccessful")].status
    kind: Policy
    name: policyEverReconciled
  - apiVersion: redhatcop.redhat.io/v1alpha1
    jsonPath: .status.conditions[?(@.type=="ReconcileFailed")].message
    kind: Policy
    name: policyLastError
  parameters:
  - name: tenant
    required: true
  - name: knownTenants
    value: ""
  - name: accessControl
    value: '{}'
  - name: serviceAccounts
    value: []
  - name: deployments
    value: []
  - name: settings
    value:
      bootstrap:
        address: https://vault.example.org
        annotationPrefix: vault.stakater.com
        authentication:
          path: kubernetes
          role: zae-vault
          serviceAccount:
            name: zae-vault
        caCert: ""
        configNamespace: zae-vault
        connection:
          address: https://vault.example.org
        sharedNamespace: shared
        version: 0.3.0
      component: core
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:35:47Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "995"
  uid: 6e469977-3bb2-4754-9bf7-17200a59143a
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:34857/charts
        version: 0.3.0
    releaseName: vault
    valuesTemplate: |
      {{- /* Tenant text goes through quote: toJson leaves some control characters unescaped, which YAML rejects. */}}
      {{- define "annotations" -}}
      { {{- range $key, $value := get .metadata "annotations" | default dict }}
      {{- if hasPrefix $.prefix $key }}{{ quote $key }}: {{ quote $value }}, {{ end }}
      {{- end -}} }
      {{- end }}
      {{- $prefix := print .parameters.settings.bootstrap.annotationPrefix "/" }}
      {{ toYaml .parameters.settings }}
      tenant: {{ quote .parameters.tenant }}
      knownTenants: {{ quote .parameters.knownTenants }}
      accessControl: {{ quote .parameters.accessControl }}
      serviceAccounts: {{ if not .parameters.serviceAccounts }}[]{{ end }}
      {{- range .parameters.serviceAccounts }}
        - name: {{ quote .metadata.name }}
          namespace: {{ quote .metadata.namespace }}
          annotations: {{ template "annotations" dict "metadata" .metadata "prefix" $prefix }}
      {{- end }}
      deployments: {{ if not .parameters.deployments }}[]{{ end }}
      {{- range .parameters.deployments }}
        - name: {{ quote .metadata.name }}
          namespace: {{ quote .metadata.namespace }}
          serviceAccount: {{ dig "spec" "template" "spec" "serviceAccountName" "" . | default "default" | quote }}
          annotations: {{ template "annotations" dict "metadata" .metadata "prefix" $prefix }}
          podAnnotations: {{ template "annotations" dict "metadata" (dig "spec" "template" "metadata" dict .) "prefix" $prefix }}
      {{- end }}
    version: v4
  outputs:
  - apiVersion: external-secrets.io/v1
    jsonPath: .status.conditions[?(@.type=="Ready")].message
    kind: SecretStore
    name: secretStoreMessage
  - apiVersion: external-secrets.io/v1
    jsonPath: .status.conditions[?(@.type=="Ready")].status
    kind: SecretStore
    name: secretStoreReady
  - apiVersion: external-secrets.io/v1
    jsonPath: .status.conditions[?(@.type=="Ready")].message
    kind: ExternalSecret
    name: externalSecretMessage
  - apiVersion: external-secrets.io/v1
    jsonPath: .status.conditions[?(@.type=="Ready")].status
    kind: ExternalSecret
    name: externalSecretReady
  parameters:
  - name: tenant
    required: true
  - name: knownTenants
    value: ""
  - name: accessControl
    value: '{}'
  - name: serviceAccounts
    value: []
  - name: deployments
    value: []
  - name: settings
    value:
      bootstrap:
        address: https://vault.example.org
        annotationPrefix: vault.stakater.com
        authentication:
          path: kubernetes
          role: zae-vault
          serviceAccount:
            name: zae-vault
        caCert: ""
        configNamespace: zae-vault
        connection:
          address: https://vault.example.org
        sharedNamespace: shared
        version: 0.3.0
      component: eso
  sync: revert
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "571"
  uid: 55563021-984a-4805-bf7f-d17186a7420a
spec:
  accessControl:
    privileged:
      groups:
      - platform-admins
      namespaces:
      - ^kube-
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata:
  creationTimestamp: "2026-12-31T23:35:22Z"
  generation: 1
  name: acme
  resourceVersion: "572"
  uid: 7da54f03-2e4b-409f-bd67-e7b7b93c373e
spec:
  accessControl:
    owners:
      groups:
      - acme-leads
    viewers:
      users:
      - ann
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddonPreview
metadata:
  creationTimestamp: "2026-12-31T23:37:16Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1575"
  uid: 64c53c5c-bde9-4a38-a65d-39aee5b9e8c5
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:34857/charts/example
      version: 1.3.0
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
status:
  diff:
  - action: update
    fields:
    - new: '["-addr=:8080","-version=4.2.0","-data=/data"]'
      old: '["-addr=:8080","-version=4.1.0","-data=/data"]'
      path: spec.template.spec.containers[primary].args
    - new: '"ghcr.io/example/example:4.2.0"'
      old: '"ghcr.io/example/example:4.1.0"'
      path: spec.template.spec.containers[primary].image
    kind: Deployment
    name: example
  - action: update
    fields:
    - new: '"example-features"'
      path: spec.template.spec.containers[worker].envFrom[1].configMapRef.name
    - new: '"ghcr.io/example/example-worker:4.2.0"'
      old: '"ghcr.io/example/example-worker:4.1.0"'
      path: spec.template.spec.containers[worker].image
    kind: Deployment
    name: example-worker
  - action: update
    fields:
    - new: '"ghcr.io/example/example:4.2.0"'
      old: '"ghcr.io/example/example:4.1.0"'
      path: spec.template.spec.containers[migrate].image
    kind: Job
    name: example-migrate
  - action: create
    fields:
    - new: '"true"'
      path: data.previews
    - new: '"example"'
      path: metadata.labels[app.kubernetes.io/instance]
    - new: '"zaentrum-operator"'
      path: metadata.labels[app.kubernetes.io/managed-by]
    - new: '"zaentrum-addons"'
      path: metadata.labels[app.kubernetes.io/part-of]
    - new: '"example"'
      path: metadata.labels[zaentrum.io/addon]
    kind: ConfigMap
    name: example-features
  - action: delete
    kind: ConfigMap
    name: example-legacy
  message: 'example 1.3.0 is planned: 9 objects, 1 added, 3 changed, 1 removed, 3
    images replaced'
  observedGeneration: 1
  phase: Planned
  plan:
    changes:
      added:
      - kind: ConfigMap
        name: example-features
      images:
      - container: primary
        from: ghcr.io/example/example:4.1.0
        kind: Deployment
        name: example
        to: ghcr.io/example/example:4.2.0
      - container: worker
        from: ghcr.io/example/example-worker:4.1.0
        kind: Deployment
        name: example-worker
        to: ghcr.io/example/example-worker:4.2.0
      - container: migrate
        from: ghcr.io/example/example:4.1.0
        kind: Job
        name: example-migrate
        to: ghcr.io/example/example:4.2.0
      modified:
      - fields:
        - spec.template.spec.containers[primary].args
        - spec.template.spec.containers[primary].image
        kind: Deployment
        name: example
      - fields:
        - spec.template.spec.containers[worker].envFrom
        - spec.template.spec.containers[worker].image
        kind: Deployment
        name: example-worker
      - fields:
        - spec.template.spec.containers[migrate].image
        kind: Job
        name: example-migrate
      removed:
      - kind: ConfigMap
        name: example-legacy
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/description: An example addon with a worker
        zaentrum.io/icon: puzzle
        zaentrum.io/primary: example
        zaentrum.io/title: example
      appVersion: 4.2.0
      description: An example addon with a worker
      digest: sha256:0ee589b58a97ed7806d5f545faf1443ab36438f431f01b5b3aea42327a3a4f40
      name: example
      requested:
        ref: oci://127.0.0.1:34857/charts/example
        version: 1.3.0
      version: 1.3.0
    comparison:
      differences:
      - id: object-removed
        message: 'ConfigMap/example-legacy: is no longer rendered'
        object:
          kind: ConfigMap
          name: example-legacy
      - id: object-added
        message: 'ConfigMap/example-features: is added'
        object:
          kind: ConfigMap
          name: example-features
      - id: field-changed
        message: 'Deployment/example-worker: spec.template.spec.containers[worker].envFrom:
          changes'
        object:
          kind: Deployment
          name: example-worker
        path: spec.template.spec.containers[worker].envFrom
      - from: ghcr.io/example/example:4.1.0
        harmless: true
        id: image-tag
        message: 'Job/example-migrate: spec.template.spec.containers[migrate].image:
          changes from ghcr.io/example/example:4.1.0 to ghcr.io/example/example:4.2.0'
        object:
          kind: Job
          name: example-migrate
        path: spec.template.spec.containers[migrate].image
        to: ghcr.io/example/example:4.2.0
      - from: ghcr.io/example/example:4.1.0
        harmless: true
        id: image-tag
        message: 'Deployment/example: spec.template.spec.containers[primary].image:
          changes from ghcr.io/example/example:4.1.0 to ghcr.io/example/example:4.2.0'
        object:
          kind: Deployment
          name: example
        path: spec.template.spec.containers[primary].image
        to: ghcr.io/example/example:4.2.0
      - from: ghcr.io/example/example-worker:4.1.0
        harmless: true
        id: image-tag
        message: 'Deployment/example-worker: spec.template.spec.containers[worker].image:
          changes from ghcr.io/example/example-worker:4.1.0 to ghcr.io/example/example-worker:4.2.0'
        object:
          kind: Deployment
          name: example-worker
        path: spec.template.spec.containers[worker].image
        to: ghcr.io/example/example-worker:4.2.0
      - harmless: true
        id: version-label
        message: 'Deployment/example: spec.template.spec.containers[primary].args[1]:
          changes'
        object:
          kind: Deployment
          name: example
        path: spec.template.spec.containers[primary].args[1]
      harmless: false
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Job
        name: example-migrate
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: example
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 3
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: media-writable
      text: can write to the platform's media
    - id: pods-stopped
      index: 0
      list: effects
      object:
        kind: Deployment
        name: example
      text: stops until its new pods are ready (strategy Recreate)
    - id: pods-rolled
      index: 1
      list: effects
      object:
        kind: Deployment
        name: example
      text: 'replaces its pods: containers[primary].args, containers[primary].image'
    - id: pods-rolled
      index: 2
      list: effects
      object:
        kind: Deployment
        name: example-worker
      text: 'rolls its pods: containers[worker].envFrom, containers[worker].image'
    - id: job-rerun
      index: 3
      list: effects
      object:
        kind: Job
        name: example-migrate
      text: 'runs again: its pod template changes (containers[migrate].image)'
    effects:
    - Deployment/example stops until its new pods are ready (strategy Recreate)
    - 'Deployment/example replaces its pods: containers[primary].args, containers[primary].image'
    - 'Deployment/example-worker rolls its pods: containers[worker].envFrom, containers[worker].image'
    - 'Job/example-migrate runs again: its pod template changes (containers[migrate].image)'
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Job
        name: example-migrate
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: example
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: example-worker
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: media-writable
      level: warn
      object:
        kind: Deployment
        name: example-worker
      path: spec.template.spec.containers[0].volumeMounts[0]
      title: media is mounted read-only
    inputs:
    - path: database.url
      state: set
    - path: config.key
      state: generated
    - chartValue: "1"
      path: worker.replicas
      state: chart
    - chartValue: '"info"'
      path: worker.logLevel
      state: chart
    objects:
    - kind: ServiceAccount
      name: example
    - kind: Secret
      name: example-env
    - kind: ConfigMap
      name: example-features
    - kind: ConfigMap
      name: example-settings
    - kind: PersistentVolumeClaim
      name: example-data
    - kind: Service
      name: example
    - kind: Deployment
      name: example
    - kind: Deployment
      name: example-worker
    - kind: Job
      name: example-migrate
    valuesOutline: '{"worker":{"logLevel":"x","replicas":0}}'
    valuesSchema: |
      {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "type": "object",
        "required": ["database", "config"],
        "properties": {
          "database": {
            "type": "object",
            "title": "Database",
            "required": ["url"],
            "properties": {
              "url": {
                "type": "string",
                "title": "Connection URL",
                "description": "postgres://user:password@host:5432/example",
                "minLength": 1,
                "writeOnly": true
              }
            }
          },
          "config": {
            "type": "object",
            "required": ["key"],
            "properties": {
              "key": {
                "type": "string",
                "title": "Settings encryption key",
                "writeOnly": true,
                "x-zaentrum-generate": "random-base64-32"
              }
            }
          },
          "worker": {
            "type": "object",
            "title": "Worker",
            "properties": {
              "replicas": {
                "type": "integer",
                "title": "Replicas",
                "description": "How many workers run; 0 pauses the work",
                "default": 1,
                "minimum": 0,
                "maximum": 4
              },
              "logLevel": {
                "type": "string",
                "title": "Log level",
                "enum": ["debug", "info", "warn"],
                "default": "info"
              }
            }
          }
        }
      }
    warnings:
    - 'Job/example-migrate: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example-worker: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example-worker: can write to the platform''s media (spec.template.spec.containers[0].volumeMounts[0])'
    workloads:
    - images:
      - ghcr.io/example/example:4.2.0
      kind: Deployment
      name: example
      ports:
      - 8080
    - images:
      - ghcr.io/example/example-worker:4.2.0
      kind: Deployment
      name: example-worker
      ports:
      - 8081
    - images:
      - ghcr.io/example/example:4.2.0
      kind: Job
      name: example-migrate
  valuesSecrets:
  - createdAt: "2026-12-31T23:36:04Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-31T23:36:06Z"
    generated: true
    keys:
    - config.key
    name: zaentrum-addon-example-generated
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 2:admin
    zaentrum.io/request: O01Wpms3uxdkQSxWCBb7BUmtoC81K04waNtvWyw8ueE.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-092d07c9baf727de905d461099990889-75a90b4b35d1f2c3-01
  creationTimestamp: "2026-12-31T23:36:04Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "1108"
  uid: 5be1e3bb-f95a-4d80-b00c-45b2e95cff4f
spec:
  chart:
    ref: oci://127.0.0.1:34857/charts/example
    version: 1.2.0
  suspend: false
  valuesFrom:
  - kind: Secret
    name: zaentrum-addon-example-bind.postgres.main
    targetPath: database.url
    valuesKey: uri
status:
  components:
  - desired: 1
    kind: Deployment
    name: example
    ready: 1
  - desired: 1
    kind: Deployment
    name: example-worker
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:07Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T23:36:13Z"
    message: 2 of 2 components are ready
    observedGeneration: 2
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - appVersion: 4.1.0
    changedBy: admin
    chart:
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      ref: oci://127.0.0.1:34857/charts/example
      version: 1.2.0
    chartName: example
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-31T23:36:10Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 311545eef2982a0d
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-31T23:36:14Z"
    name: example-migrate
    run: 20240cb1861cbd440dffa0c82000a163
    startTime: "2026-12-31T23:36:10Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:34857/charts/example
    version: 1.2.0
  message: 2 of 2 components are ready
  observedGeneration: 2
  phase: Ready
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/description: An example addon with a worker
        zaentrum.io/icon: puzzle
        zaentrum.io/primary: example
        zaentrum.io/title: example
      appVersion: 4.1.0
      description: An example addon with a worker
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      name: example
      requested:
        ref: oci://127.0.0.1:34857/charts/example
        version: 1.2.0
      version: 1.2.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Job
        name: example-migrate
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: example
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 3
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: media-writable
      text: can write to the platform's media
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Job
        name: example-migrate
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: example
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: example-worker
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: media-writable
      level: warn
      object:
        kind: Deployment
        name: example-worker
      path: spec.template.spec.containers[0].volumeMounts[0]
      title: media is mounted read-only
    inputs:
    - path: database.url
      state: set
    - path: config.key
      state: generated
    - chartValue: "1"
      path: worker.replicas
      state: chart
    - chartValue: '"info"'
      path: worker.logLevel
      state: chart
    objects:
    - kind: ServiceAccount
      name: example
    - kind: Secret
      name: example-env
    - kind: ConfigMap
      name: example-legacy
    - kind: ConfigMap
      name: example-settings
    - kind: PersistentVolumeClaim
      name: example-data
    - kind: Service
      name: example
    - kind: Deployment
      name: example
    - kind: Deployment
      name: example-worker
    - kind: Job
      name: example-migrate
    valuesOutline: '{"worker":{"logLevel":"x","replicas":0}}'
    valuesSchema: |
      {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "type": "object",
        "required": ["database", "config"],
        "properties": {
          "database": {
            "type": "object",
            "title": "Database",
            "required": ["url"],
            "properties": {
              "url": {
                "type": "string",
                "title": "Connection URL",
                "description": "postgres://user:password@host:5432/example",
                "minLength": 1,
                "writeOnly": true
              }
            }
          },
          "config": {
            "type": "object",
            "required": ["key"],
            "properties": {
              "key": {
                "type": "string",
                "title": "Settings encryption key",
                "writeOnly": true,
                "x-zaentrum-generate": "random-base64-32"
              }
            }
          },
          "worker": {
            "type": "object",
            "title": "Worker",
            "properties": {
              "replicas": {
                "type": "integer",
                "title": "Replicas",
                "description": "How many workers run; 0 pauses the work",
                "default": 1,
                "minimum": 0,
                "maximum": 4
              },
              "logLevel": {
                "type": "string",
                "title": "Log level",
                "enum": ["debug", "info", "warn"],
                "default": "info"
              }
            }
          }
        }
      }
    warnings:
    - 'Job/example-migrate: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example-worker: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/example-worker: can write to the platform''s media (spec.template.spec.containers[0].volumeMounts[0])'
    workloads:
    - images:
      - ghcr.io/example/example:4.1.0
      kind: Deployment
      name: example
      ports:
      - 8080
    - images:
      - ghcr.io/example/example-worker:4.1.0
      kind: Deployment
      name: example-worker
      ports:
      - 8081
    - images:
      - ghcr.io/example/example:4.1.0
      kind: Job
      name: example-migrate
  reviewed:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:34857/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-31T23:36:04Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-31T23:36:06Z"
    generated: true
    keys:
    - config.key
    name: zaentrum-addon-example-generated
  volumeClaims:
  - example-data
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"2d5d30e5-4f11-42db-bad5-a255f28fda43","current":10,"generation":8,"revision":3,"deadline":"2026-12-31T23:42:01Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2026-12-31T23:36:49Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-7afd38493833d38c7262c1963afdd043-f92a9ea1d18c26ec-01
  creationTimestamp: "2026-12-31T23:36:29Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1496"
  uid: 2d5d30e5-4f11-42db-bad5-a255f28fda43
spec:
  chart:
    ref: oci://127.0.0.1:34857/charts/notes
    version: 1.1.0
  suspend: false
  values:
    notes: short
status:
  components:
  - desired: 1
    kind: Deployment
    name: notes
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-31T23:36:30Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T23:37:04Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:34857/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2026-12-31T23:37:02Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:34857/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2026-12-31T23:36:53Z"
    renderVersion: 2
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:34857/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2026-12-31T23:36:42Z"
    ready: true
    renderVersion: 2
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:34857/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2026-12-31T23:36:36Z"
    ready: true
    renderVersion: 2
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:34857/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T23:36:33Z"
    ready: true
    renderVersion: 2
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-559accccb60f9285-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:34857/charts/notes
    version: 1.1.0
  message: 1 of 1 components are ready
  observedGeneration: 10
  phase: Ready
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/primary: notes
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      name: notes
      requested:
        ref: oci://127.0.0.1:34857/charts/notes
        version: 1.1.0
      version: 1.1.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: notes
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: notes
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: notes
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: notes
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: notes
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: notes
      path: spec.template.spec.containers
      title: primary has a readiness probe
    objects:
    - kind: Secret
      name: notes
    - kind: ConfigMap
      name: notes
    - kind: Service
      name: notes
    - kind: Deployment
      name: notes
    valuesOutline: '{"claim":"","class":"","document":"x","fault":"","level":"x","migration":"","notes":"","size":"","token":""}'
    warnings:
    - 'Deployment/notes: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/notes: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/notes: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - registry.example.org/app:1.1.0
      kind: Deployment
      name: notes
  reviewed:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:34857/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:34:18Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "406"
  uid: e4590e03-8c80-41a1-8ef7-1dad33fe982a
spec:
  hostname: 127.0.0.1:35365
  identity:
    issuer: http://127.0.0.1:38941
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 8090c7e510cdecc186ee56c9f6450f603c528ab0c20274a2be05db2344702df9
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 7e8c81b5-cbd5-4b51-bc98-9083072fc0b5
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:37:11Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1545"
  uid: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
spec:
  bootstrap:
    initdb:
      encoding: UTF8
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  enablePDB: false
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: archived-20261231233710-3d991d
      serverName: archived-20261231233710-3d991d
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: 50m
      memory: 256Mi
  storage:
    size: 1Gi
status:
  conditions:
  - lastTransitionTime: "2026-01-01T00:00:00Z"
    message: no database runs
    reason: Fake
    status: "True"
    type: Ready
  phase: Simulated by a fake operator
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: f528e2ac28d4b09226b9e094fbbe14d1a6f07d0d290e64f5e3f01e59920eab76
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: ade5fcea-51e8-4479-a9f8-c0e6f1f66c8d
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:35:47Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "858"
  uid: f32b93de-32f6-4e74-b371-d915bd71c87f
spec:
  bootstrap:
    initdb:
      encoding: UTF8
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  description: Bücher
  enablePDB: false
  instances: 1
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: 50m
      memory: 256Mi
  storage:
    size: 2Gi
status:
  conditions:
  - lastTransitionTime: "2026-01-01T00:00:00Z"
    message: no database runs
    reason: Fake
    status: "True"
    type: Ready
  phase: Simulated by a fake operator
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  annotations:
    templates.zaentrum.io/deletion-policy: Orphan
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd-acme
    templates.zaentrum.io/object: AppProject/argocd/acme
    zaentrum.io/applied: 02713353c524371bce4d946ea73d6ffd3094d5a3fe2107040412ea3bd39f4c8c
  creationTimestamp: "2026-12-31T23:35:44Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: ed7401a8-1749-47b4-996f-646b2dd13265
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "796"
  uid: bbe8516b-b936-467f-8d5d-a6f9bffc9f60
spec:
  clusterResourceBlacklist: []
  clusterResourceWhitelist: []
  destinations:
  - namespace: acme-dev
    server: https://kubernetes.default.svc
  namespaceResourceBlacklist: []
  namespaceResourceWhitelist:
  - group: '*'
    kind: '*'
  roles:
  - groups:
    - acme-leads
    - platform-admins
    name: acme-owner
    policies:
    - p, proj:acme:acme-owner, applications, *, acme/*, allow
    - p, proj:acme:acme-owner, repositories, get, acme/*, allow
    - p, proj:acme:acme-owner, logs, get, acme/*, allow
    - p, proj:acme:acme-owner, exec, create, acme/*, allow
  - groups:
    - platform-admins
    name: acme-edit
    policies:
    - p, proj:acme:acme-edit, applications, get, acme/*, allow
    - p, proj:acme:acme-edit, applications, create, acme/*, allow
    - p, proj:acme:acme-edit, applications, update, acme/*, allow
    - p, proj:acme:acme-edit, applications, sync, acme/*, allow
    - p, proj:acme:acme-edit, applications, action/*, acme/*, allow
    - p, proj:acme:acme-edit, repositories, get, acme/*, allow
    - p, proj:acme:acme-edit, logs, get, acme/*, allow
  - groups:
    - ann
    - platform-admins
    name: acme-view
    policies:
    - p, proj:acme:acme-view, applications, get, acme/*, allow
    - p, proj:acme:acme-view, repositories, get, acme/*, allow
    - p, proj:acme:acme-view, logs, get, acme/*, allow
  sourceNamespaces: []
  sourceRepos: []
  syncWindows: []
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 7e8c81b5-cbd5-4b51-bc98-9083072fc0b5
    zaentrum.io/provenance: owned
    zaentrum.io/revision: JFUHW2BYJYP7K5LP4YIRRW22QZ
  creationTimestamp: "2026-12-31T23:37:11Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1551"
  uid: cf13e910-6949-4fcb-b674-e78dc3edfb01
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 62ccc360-9329-4b02-8795-70c07ea51150
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 3KGXOVDWVOGJTBBKGUT5JQ2H3L
  creationTimestamp: "2026-12-31T23:35:47Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "833"
  uid: f79c4fce-5672-44f9-87e9-789fe64d4a38
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 62ccc360-9329-4b02-8795-70c07ea51150
    zaentrum.io/provenance: owned
    zaentrum.io/revision: S7SZGHFXAHUUZRIFLCMEOK3CY3
  creationTimestamp: "2026-12-31T23:35:46Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "829"
  uid: 9bb25217-6e50-41f8-9fc6-c9b5b2944602
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: cdd4ffea-3843-4237-9f6f-3d273797bdae
    zaentrum.io/provenance: owned
    zaentrum.io/revision: CDQEMFF3IG5EGYOP2XJMKQUPAX
  creationTimestamp: "2026-12-31T23:35:25Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "611"
  uid: 5b8bb462-2b07-4de6-8afc-9413d9814bf2
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: cdd4ffea-3843-4237-9f6f-3d273797bdae
    zaentrum.io/provenance: owned
    zaentrum.io/revision: LFDKAQRMHLVY45CRBXYJMV4QJN
  creationTimestamp: "2026-12-31T23:35:33Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "688"
  uid: 01ac2de6-71ad-47ba-bf5a-b8493bc722a2
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: ade5fcea-51e8-4479-a9f8-c0e6f1f66c8d
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 7HA7HMRMBIU77SSRP6CVCYRZCR
  creationTimestamp: "2026-12-31T23:35:48Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "862"
  uid: c5fe9864-c623-4f37-8b1b-5e3133d4052e
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:35:49Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "870"
  uid: 79f525ec-80e2-4f0d-a2af-e923019311c7
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzM1T2l1aEwrVjZqY1Y1MVZISjJWVytkQjJBSGpPTTRLS3dqWFc2ZENpSkFsQkE0SmpqamwvMzRyT09QT250MXpxODRQWHlDaCsrdit2bTdUZVFFY0ZRUVlZRTk1MGk4SVpWUVFWT01NOUFEbCt4SVlMMkJQYXlGL1RVakZ5cFlrd0FENlFKLzBoM3AvTlB5aWo0elIyTkFuTjNmNm5YNDdtVTRpMEFNTS9UbjdoREFpTzh0dUlYQk5LMGxMRGd3QXVaQ0lNUTJYUmFXTVFBOElpV1FqZ0FHdUVjNDlnRE5VUzVWc1FTUktrRVRxL1pYYTk2d09wQllYN01ITjhHYndRMFJQSXA3MEtkZjJaYTI5Yy8yM1ZqZGNhTHlVR2VVcDZBRlVVZitLZGRCVkZxekVPVEI0dzFnUFNGSlVERWtpZ1BHZmF5clh6US9QWloyekVpVTNMU3FZU3FMTEdaQ1JrTkQ2K0J1MFYyVzRYYkRJTWlueHpBRnlObW1pVDF1a0h3OWhzRTd4eU0zaVlpMVJNRDQ5VVRPTHFWbEZ6cEhCZVhMQWhSU3hidWZRV1REa3NDYXl6QXphSzRaNVZJWDZSa0Jubk1XQm4wUEhQa0dITlhEdWxwRm50bEZnQytoMGNRZExPdnR0MmM3a2ZqdDR1T1RrTm1Fd1pQQlRPWVZ6bCtGaW5HR2VwMHUyWUxIaloxamZORjhLVzBiZXJNVHpSUlZ6dDRBV1pMZ2RNTnpDbjlrMWF6M0xNRisvcnZQMHdWa2RZdTVtaWhPMHhwK1FZN2VKTlg3cTRscGpMd3FPTE55dTJESlgrVzhxT0I5T0xTN3ZsdDRzankrWVUyaU5nekE0RHFQdFl4TnhYOFFYcnArVHdtOXh3ZkxJTXo5Q3gyVlJZUS9qK1RwZGROODM2WEk3bkZxRi9ZejhpR0crcW1MOWRnTG40ZEVxWkJVWDY4azcvUjdpd0IrRWdac2x6djNFb3JPMGkvMmxUTWxJWFBHVWJuaGtzdkJVUGtETFBIVzVqOXdEL2xxbVJMZWZzVFd1azJDaGRHU0o0NStXQlRzc2RkWmM2cnBpVDlTOEkrMnMyUlMraUFMN0ZIbXZPc3lIMC8yNlRPSGNQR0R1bnA3U01vWFdMRjE2NW5NOFdnemUvUHpDRmtuZ241WjhOUWlEY2U0RnR3MTJwbTFpbWNwZkxyM0JRN2cxSzEvcG9yTkQvTFZNdzYzNWpOdXAvcml1YWhTTTgvK0hoZlN1cjZiN2RTV2pyWnRGamowSXYzUmN1ejU1OVgydFMyZDN3bzcvdGN0M3ZtRFlPVmFoYnA5K2pISDk5aWtlK1UxaWZWK3Z4dzVMWWFpNm15TzBkY3YzTlUrMlpoNXVYYlladWExNlJxTzhxNFdxUVRKZlpJbmpjL0phcThTWlBtQjkya0RyOXMzbWpyU0ROQXJHZWRkYmRKWmlYZW0vR3NRajJOVWFXcVlNdCs1WGRIL013c0lYK1BSUDFkTmw4ZFlVS3VlM212Nit6OVFlZFA3aHVOWXMvZGFubHhpaFBtMFN4NjVpMVJ2djlxRTFrM0F1MytwN1NoeTdpYXhoRmRQbkZBWERMTkkzRTJndDJpaElLanh5VytLTjY2ZjVZNE9DandmczJFT3NieWFQN2UzeDBWcE1yZlNYWDhENXZ6MXdRS3hSWitTTE90ZDVBcmw2elNsUExrZXhKUHVHZVVTQ0hxaEtkY0xmM1EwRzUzTVBDSnlSQXIwZHRudktGSWhhcUdGUThqMU5GUkJxWkthZTVFaUZwRHg5UkVLUytvRzBIc0Uxa1QrWmUvM081ZHdEaEI5b1hmS0M4RzZ1UE43REpmejFmdVVEQTFSMW1UUzRteGZuSHRnM2pLbmovZWxBNnBvbWZ6Qk1LelVxaENRY2t5NGhqbUttUnA2c0c5SURncDZVMzlDaENyRXFreG5ucFVRcVJLZk5DUkV1NjZhNG9lV0hoT3hSdzZTYWdQcXJ0VWR3VTFQWldpV1g1TmpsS3doV00vTnpYU3B0MUk1c0t4WERiYmlrQmZsMFFRR2Rsais2SThiSzU4ODFQVkJHVW5Jdk1HTG9NaUQzaUFuU09kVUhlaUh6ZldVS3hPbWVDQ1Z1djkvZjhYOXBYdG5VbUJqdnArbUhQNWlFTy81dHJCcmFZYmpqcWhjTXpidEUyL0czK1c3c3VLWXAyUTN0OTJydnVLZ0k3Z3dFWVFUTHNqYTBGMVJWTjNrVGs1b1RTWVFTa3FxN0JjYy9RVGdyWDhWS2RDaWExdTlXaHFZNDd2amZwWVdxU254NHgrMWJtLzlaZmpXcEdNVklHTnJ3TzdxWHJBc2tjYlpFTVdIaXJ3and4dVVON1gxbTZzZitNckttWFJtb0h5NjVSSlNUV2x5M2xPUXZGL3JpOVVMVzAyaUJVbUpvTzFDVGxBcFp0emY1eHk1Y2hScEJqTkhOY0xBRDV4MS9mOHNiOXJxN2w2aVE2dFhySHdtYy94Y0FBUC8vdld5b0lmb0tBQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:35:27Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798760127"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "628"
  uid: 5c8535e5-3dfc-4983-965b-b0f010b67fa1
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUMzZmF5Skk0L2xXMGJPN1paSzd0OEFpWjRQK1pzd2VJRWNLWXhCQkxRa04yUnk5TE1xMUhrQVNJVFA2Zi9YZjZKWFZMQXVPWnVUdTdlL1ptRWlSMVYxZlh1NnVxdnpjQzNiY2IxNDJEYmwvcUd5YzByY1pGd3dzZXc4YjE5OGFqdDRtVC83YnNDSVNaYlRXdUcrMW0rLzFscTMzWmFYMXBkNjQ3M2V0TzYrcm56b2NQN2ZmdER4KzB4a1VENkMvOHdMS0JuYUJYMFQ5aWMrTkZpUmNHamV1R0ZNU0pEb0JnaG40RVgycGNOT0pFVDlLNGNkM0lwN2hvQkdGaXc1OVd3U3dVNGpEZG1MYXdzYU13OXBKd2t3bGVMT2dBaER2YkVveE1zT3hIUFFYSmxiQ3dFeUhhaEUrMm1WemhqK2J3bXdzaDNBZ1lEMWNIM1E2U1RlcGZlZUZiL01vbEdsY0lBMEVYRWp2UWcrUnFGWHdKQmRPMXpiV1F1RFlkTXI1ZUJZSncwRzBoc2YwSTZJa3RZTkNGQXMvQ1pTRFFLVlpCNDhkRnczVDFUUUx4N3R1SmJ1bUpEdjlPOWlmZm02MjlpVEYrbWxlZHEyWUZhNThDVytodm5GQVlmaFQ2VWZRWkF5UkU5b2FBZkNFQXovY1MyeEtTRU1HTWYvNlBXSUJUeFpGdTJuSGpvcUZIbnB4UHRXMUQrRUJvcmh2WFFRckFSWU91SzI1Yy81b0RtZi80ZHZicHk4M2lLdGtuRUQ2MGtvYmRpUk5wT0c5cVN0YzFndmxCK2hqMkpCR2t5L2ErcFlrUGp1U1BNcTNkZTlLRzNlSWRyNTlLNDUyakJaT3Q4UkFkalBZNzUxRnQzcUt4Uk9CTG9yeVhobDFscWV4Ym1ucVhtdTJacS9uYTFoRG5rZUdicWFIMDF0cWk3MzFwZHdlRzM5MWE0cWlwSzcxVThnYTl4L3Zvd2NnR1Q2WXZ1NWI0NEN3WEF6THZmV0JtZzUzcDk3NXB5cXo1eVFrZFNVeGFTMTkrc3NTZHMxUzZxZEdabzIvc1R1eG82bzB6R2MrQjRZOVNhd3hoNkxWTWZ3YWs0U1JkS2kxZ2RnYnVzaTBmSkcvd1FSclBnZWwzWFROWU81TGZkUTFGUHBqaTZFbGJTTTd0ZUpEcFNyZko0bWdhVEVBeG5wUktYai9VUkpCeDcvaWpuUzVyd0F4bWtkRitGOTB1QnIzSHhlRFQvVU5ySkkyVG4xbjhGTENEclFFR21hWm9rVDJFNy9jZy9KNGh5dXZQNmp5emxBZUNZem5WaGdoWFA5dFowOUdWcFdQNHZTYUg4L0ZrcTBQY0RMc0hveU5ueTdhODBOVEIxc3pRZDUrTWJFQitmM0JNWDk0Wm5WbGtpYjNNWGd3aU14dTRocmpmV20xNUxZbVRyaVRPZ2VhUFdzYjRQcFZHTTJBTmkzMllCck90cFU2ZU5Ia0NUTEYzbUE0SFc5TWIvR3huL1ZUMlI3R2x5QkFYS1lSdnFjNGpvOTI5TjMzWjExVUgwc3lXNG5HcTR1OGxzWmRLNG8xamlUTEVTM1BxNERWcVNuY3RqVnU5SVpodkpYRVdhc3BzSTQzbm9iWW9ZREVQNGEwMEhMeGZLZy93KzhRVTk0Z2VUSWpic1h3Z2VGOW95aDRzMVJtWXJ1RmVQMEE0bktueUR0SE5GRXlBSWNxdTJYNUl2L2lqUkZObnU2VXlBMmh1NTVkZkdqOHVhaGpydjEwYlJQWW12a29pVU9JdGhEdVFRbnBmcXBQQWFNL1dVMysyTllKNVpyVDNzYVpPUGhYMCtPREJlVEFjbW11TVpXQm0zU2VqM1cyYWZpODJSRG1iY3ZRNStNRHN6VW5ZRVU5UUhGS2Npckt2SzEzSUU2N3BXOXRsK3o0MU95QmRabExCeitPSmEvZ1drTVI5WkhidUhjbHZBVXNjclpmcTNKMzZXbVQ0bzFoWEkyQUdkNTQwbkJ4TVVYNmFRcmtneWdjbGk2eXBIM1dzMFh5cnQrWFVaTWNkOWhIZExpRk1ReGVZaS82YVdmUEJWcnBQVTcrMVJUSW9tRFZOSHp4WlF5bVNobTVxZE82ZFc5RjF6YXlmU3NQN2dzNkNXZGZ3NzFKZHNWS2pNd0Z6SHdCRG5COXVGMnR1WG1rNDhKY0tpS1dodXpOOWtGcmlFczZCdnNXeWFYQ3d4cE5vMmJtSHZMRzNGSkJwNnAwelVlOGNYWG5uWUJ4MUk2M2QzWnErTE9xS0hHdGp1UDUzRWNKdmtQdzhYZlNkTXA4aS9BOWI4TjlvZlovS2ZNTERBTjhyei9FZTBmQjR2bDBFczYzaDlaOWRld0hQQUJqK1BjSURnVzk3NncwZU5HV1VhV0t2WTNnRFJHZTYwb1h5dzFrcVdsTlRKV2VwdkhNc3BSc1p3YXk1VlBheEpQWXlTUnlsMGczVUN4K2MrK2E5WTQ0bkxjTi9pS1h4YkV0NGNuRy9IbjJVeEo2SFpORDR6akZVK1dBTkJ3ZExuYlIxVlFPU09ObGFvcE5LdzNCYjZJNGFYZ2ttM2xLWnpUUjE3bXJpcUxsY1NNNVViZldHREIxaVhZQjQrVDNoOGN4bzk1b1Zma0F5dUlWd2J0Qi8zNGNPL0dhNkdIUjBkUjVLd3k2akg1QnNnREtGL1kzc3dhaGxkT1pBR3I2ajcvQnl5dXM3bkZ3UDd0N0QzNlRoSU5TVWZUSU5adUcwVStpUnFUcllHaUo0c3IrRWp0NldnZGtQSFVpcmhjeEFlaGpKdXFrUHR0TU8ydS9FNkF5UTdqUVBvZk9BOTZHbithUFliRC9FYzFHT05YVU9QaXVRcjJiZ0JCME1KSEVTR1Q3U3o0N205ekt5ajd6c0dRNWMrSzJ1UXJxQ1BQN2dXR3Jmc2NRUGppVzZRSUx6aS9KaDZnMkdSbWNlU3VJb1EyT001WU1GdjFldENQS3pwWFJqVFowZHlyalcxVHZIYk12TnFkZi9OdTNrZEx1Ryt0RHdPVnNrTUtGZUg3THlaTDdSSWU2Ui9TSW41bmplcmV6bGNORFUxRW02VkNkZGFUajVTT0Y2OEhzeDFQVVNRR3Z5Q0krNnBnZ1VUWjBjSUg0L2VZTnM2WStlcHY2b1pZbnUxdlRCZTZ6UDNxWDZ3VDNnUFZudWgzNFNHZjQ5b1VNQzA3alZ1NGQwTFlKVTIwRlpNSWdNZnhaYnlweVh2ZjdFWFRZTHVzWjJGc1FEa3FjTFRWa2lHbHFxZzJqZW1Xd3R0ZjllR2tQK3VFdVhxdHpVeFY2bXF4R21ONis3K1RTRzh1QURwRTBFQjVFM2E3ME5pRno2TTN3VEhTeGx3dWpkZmlLSlpPMmpHVEFETFZxMjVjR3lQZHRhU3JkSmFCL3RCNFpqc0xlVVhsTmI5RlBUNzIwdDFoNXE5MUlMMGRjZW1GNzNvRUdab2N6QXZUSjdNanB5YWxIWWgzM0hZUFFjR2JjV3Q5eVlhOTdHUS9xcWN3L3BnOENFeGsrbWkrWXR4TFhzeTVuWkJsdmpLWFRRSG1WZDExTG5vZEdaUkxhUGJkZXBINzh6czI1a1pMMzIzWDEwQk45L1pPOXJlRFlMSFJueEc5V1hnNWJoejRIcERRcjdjMGprMlJqQ0NXMkFlYmhVN3dtZkVwdHRNWWdNZFJEclVIOE1CNjZaRFc0Zm1yMVBaL0FmNHdzVStvMnh0NTFQVDAzSFVPUk1hejg0dDFDdXE0T1BSbWZRWlcxVWF1T1oyUnErZy9TdFJPMUp5SS8rckdWMjVsc0QvYjBGREdXQzdRejhMcU5yQjVIbURaQU5VWXpaemUxYnlaKzU1bmpXUXJ6TjZtZk83K0hneGJEd05qeTBiNTZXNnVCZ0tYc3c5V2Z4VXAwMWRkV0JQTGExbmtZZTFGRjNIb1FWOFFGOC80SDRMdkR2bWFZeWF3dHlYSGtsbitSdXFVeUFNWlJZdUtFLzVwcWRlV1FQRVkxUm44aTc1ZFpjc2pWNC9DRFp6ZnBFaGlJblMwamJXVCtFKzN1ZXZ3UnRLU2dMcUEwMVlYeWVmSTg0dTZsbVQzb3MzMks3RUkyWjB6bTJQWE03NS9RYWtUMzc0WnMwd3Y3QVVwMUEva2IyaTlGZU9wb1BZazI5MnpKd0JFWm5ucGppanRnejBBZDFrZTZETmluaWtWRkJ5NFl2QTIwNFNLRmZhclM3YmFvVHp1QVR1bDZXN3BpMTlOOS9YdFRMZytJZHlabENIMVhVTXFQZHVqWGJ2YlJ1WDIrUno4MzZxSlRXK3Q2eUEvVmNMNEY3aCt6bUZ2VXgrOTZ5UGRxWkhUbldGdDBuUXh3ZExCRzhRN29za3poNjRPUmdUZ1A5dFlyWGNOQlVqcmJLZk16eEgrZUxGT3VBZHQ4eC9zM2xBS0dUblE3OVA1Wi9oNU1DMTBmNWlaRWg0NTFqaWIwY256VXc1YlJZNy9ONVFaem9nV2xmWmJvUC9vVUJsZUU4ZDNEeFdQWEN0SEQ0Q3dhQml1S2VjWkNwRWpBNmN0TVFRVnRUcURGSE5tNDQ2QmlRR0lhRGphYklPMklFSWtHSERZWGM4WVRLd29Xd1FLRmtVQ1hJTThRelFwa1pUNzNMQ1dNeStvQ1VCelFFdWJVUEoxdGpQWWVHU1ZPVEJ5MFRPcVhlb0drR01xamZRR3pZTHRzellIYnVrSkc2VkxwZFNlejVhRjNxREhCcmdvS3EzV3NaNHIwRDUyQ0RFTko0QXF6T0pMTEVCNHd2N0RBVlFSQnUzZjIxNmN2SWFJSDRSWXBRQkFkcjJFOGZmRG5XbE5GQlczUlpwOSs1cmFjUHp2am1ISHF2bjk0dTJBQUxkR0psYUJTamZiaHY5MUxOQjBFcFdIQXlZTVE0R3JFaDlqcjMxR0FhRGVLbDBnV1ZZRWloUktGaWd3WWYwSWI5bmlTT2RpWnlmSGs4TU01OUx1U00yakV4NDJFbmoxUEE3eEdkcXBBZTUzQ2M5MHRGaGpDMmpBVXh2SlJSYklxdXl4aGdENXJTMmhuaXFLazlnTlRzekYzRG40R1R6bVB1Mk5VR2lwNXhCc3ZmY0xoSHdSRTBIN09PQjEvMjBXL1VtUDBTb2tDVXFjcGJTRysxeGpneTNNSEJhTzlkUzVSRnFJZ3RkUUtnRXdqeG9TR25kdUNhQ0w5ektQQ0k4d21OZExKV2NiWTFmQzNTZG5odWFUaG9JMXI0Z294NStsdGl0T2VnSmxEeHRGUTAzMmp2MTdyU0RXaWdCdU1uLzlabGc3c1A0d2wwN3QrVmpmOHpnb1RzbUZYQi9wSEhGMmZnTVBUMVJSeDVtcklyajFmUTdnMG5DOGkreXFtT0FzblFVWmN6eTVmWFpjVkI4SXIrcDRteXYxVGwyQnJuK0tieklMNkRUaXMwTUNkaUF1ekZ6cGtRQXg3SmRWYldsY2JGMzBPWlBIR1hVSm5tWXd4Nmo0UmVjcGlHYzd5UGk4R0huQzVyeCtPREZSeHRGRGpNY2NVSDkrc05qYXBSVitEYVF2djg4RjRhSlZZT3k1ancrM2pHdzBqd01vZjZrS2ZIN2RLUHdMSXp4d0d4MFFSb1QrenpmTXc2QTRGejZDV3Y3MkhIVEVLQkFhTUZYQVBTeDNDUVF0bWhRYm4vOFdaWGc3dHZFTThQa0s0L2hzN1VCMDFOYVIwcWF5TEdBLzZtbWZNMmg2TXk3ejFBSTYvSjBZN1J4azQyQ2VpaElJQTBUc3JCaWZiZFl1ZWc5WHdNSFZaV1Q0L0FTeDFvS1J0ODBsUU5Pbyt1SnQ0N1Myekl1cGF5YjhwMHo4UlJtZ2RWeG9OTVY3WElFT1VBeW5XczIzSzdZUXRsZitVZGppNEdUU05qSEZVaSs2YUxQRGdRR2NFY2FKMEpEbVNzSzNLSzBXRkhuWlluUzUwMWpYYlRxNk1yS0lPV3l1eEpVMmVIWE04aE9jTEJUV1RBQkppcUhKbVE5NGVUbmVtRHRxN3NnWVlPUjhDQmU4NEZaSGtjSUJwclV0dXVsUWN3Q2w3Y0gzTFovZ2Rvb282L2pYWXJnbmJIYzNaQzJUbjlVL3dRekhhYVVwWWJOQkFlSGpsQTJSaTYrUzh5cEpFaEVTUS9IL2syanlRV0VRZ1VEZktrNFR0aXBENWc3MTBacmJIMzI3dzFBeGw2bEFqcGhXRHNnaGNLeGdRYVMvcURsUmtkZVFlVnQ5S0JjTTRqay9ONHU3emdHdTl5WmZlb3RvZ3dIUlFiQ0pYWEtHR1ZMRHNXczlHRDNxTk1CTlJZQTZZL09YenlCZ1ptNkoxanRVZk5aZHUxaWpYS1JkUncyR1Npa0FQMG5lUk5qc0hDUlJCVVF1Q1dMMmZMQUQyUGRYWFduQTRIbmFVNmY5SkhSM0RUNWlQZ2RCeG9aSklUVGdUSFVoM3NjbWRvUEtNd1FhL2R3K09nazZ4WUdsdXVKYzVDbFRHS1Q1d2Fsd1JLTTVtZWlPWkI0WVdqUHU1YXg4NExpcXdpK2lUZUtWUkFTOHFBSGs4am5DQTV5N2l2MHVVVU9ta2lHSnQrcjJXT2M1cFk2NnJFR3VQMXd2YlAwOXp6OExPbjZPTlc3eHk2S05FaGl0QkM0MGRYdWsvR1dGN3pwNnhXaHB3M2ZEci9aQTM3SG80MFM4NlU0aHRGNHF4TVYrZmc5QjdrOG9JMS9ra0VFcDk2WUNQK3pybHY3OEZTNmJiTTRTRFZGSGtORlo0dXlsQzRZeHFFTk9NTkFGeW52UmdjbHUyUnIvbTlHSjBPWk5qZ3hrcXh5bU5vYloxQlpyVERWRmQ2eC9iQk5jZk1xWGlyeXVOYVc0WjRiWmtpeXBpSW9iTUFlV0U2aE1wL0R5eFJ0cXF5N1l5TURsOXVhNnFVSzkwYUdrUThndmpUNjBaR0RsdEJDNFRYZCtZWXJoTVplM1V5ZzJTSXlIWHk2WWlTeWY5VzBqVGxHSCtST3dEVmVPUkMxV2NHY2tMUGVKYktmcWVMTjhWWno2aHc1LzUrMXhLSFhtclBHTWpaUG80bmRpUERud01qdUhmdVBIb09lc1JsSENmVU5HUFBGekpOSGJWMGRRS2d5WW5jVHNiY3RkdlV6ZVRjcXBnMWx6NlI4QTAxZWFhTHdjL1VUTllWcU5XdGpMaURINDEyMTljVjgrenZxV1E5Q1NkNzdsdHZIVEF4eFhlY09aK3ZMejlMMlJVdURqcEx3MlllNGRDS3UyVjA1S1k1bHVuWldXbE15elY5dUQ5bWpMVGdId21CTU82QVhORHpCSi9qZHhHOGVqRGJHZ0J5dnZOZUdrSXVscHRMQlVxRW03UjBkazNqMFUrMnZFdHRmd1NNWUo1WlNzdkVQSkhERytEUWhMVmw4bS9lUytNZGkrOUk4NDdRSjlVRzVPd0w1Y0dza1FsOW1LNHRBQ1g0aVZnK2l1a2E2SnhWVHExaHYxa0pDeko3Y1d4Y1V4eGxrTituUGx4RGEyZGc5NUF4Z2JGYk4xMDBrNzgwUEhVZkpYbU9BM0o1MmJQU2F1Z1FybWVxVWdsNS8zOUlkdHlmemNPODFid3J6cFNRYXdicFQrN1Z6T1Bpa08vc0l3MmZuaTJyT0xkMVRyWFcyZkNhYmJscFFTM2VlZmFiSEZhQzMycVlCTzNmSUZxMjQ3clFhU1ZQVVFwd0dNdjBwSktyV1ExQlFKeG82bDFsVHRhdFkyRGNXdTB1TUozUVljTXMrZG5oSVhTTWpwVkNTN0hrRnVJY3drTXBQRE1rVnNGNEVPdktqTXFYV0JyV3ZwZWhuTVUyYUJxZFNZVDFCL0xrL0ZPaDZ3ZHEvWTl3VHFHdXpyZW1Ed0E2TzF4RStKeVJoSnlnSlZTVkVlei9tbzRoOWdKSWYvRGR1dWVhNm9KbHRuT1duUWxBTmtBOUhvRW1ndEwzZzBSVFdoN0VIWDF1ZFA0a0hrVUxXUDJ3QkNQMnBreHhIeTNiMkFvM2o4Qkwxd1M5S0VNRVQwVC9IaGhyOFR3NHhpZy82VXlZUjA4NForWER0enBZMlB4VWtxc1FhT3A5M2RpeDBiYnFuak9oVFMzU1ZKUC9Wc3pQQmNsekMvNjk5QTZtTGVUcCtsVmNRdHFRdkowakJXV2FZNTc1K3kyU0RYQ1BodGhiMXRxOVpxNER2b1RPSTlrN0hQM29pcnF5aDN3LzFsVEk4MFJuZFdiQUdrUEwyem84cDZjS3ZkdFA1MWpIcFhOMHREYng4ZGk5NGhqcm1iRWFQNzVlTkxZNlNPMjRjZjI5b1FkQm1PaUpGd2FmTi9hanQ4L3o0ZGtjL2NZRlRaS0hYd0FRN29aaGtHeEM4Qm5vZ1QyanVlMk42MGNkeFBZRmZvV2t4ODlwdllBSEp5UXZCTVVuUmZwOWJHKzI5cVp4M1hDVEpJcXYzNzVkcDRhOUNXeG82OVBpZ25ocm9uUitQRDJBcjMvblJpUGplS2JkTjgwd0RSSlNnRkVrMWYrNGFIaEJZanNidE9waEdEeDZEbG9YbTVXUEUvZkR5TjdvU2JpNWloTjlyU2YyNXNvTS9iZmJsbUVuZXF0eDBWaDdnWVdxS2NyRFhSUitDeHpua2c1MGFiTFBLY3grQ2hMdnN2UnE0Nkt4c1hGdFJPT2FoUmdQZ2RZUmJieXRCMnpIUmh2amJNSTBpaHZYdjM1bGhvZi9idndYeE9SbDQ2THhYMkZrQjdIclBTYndId1NwcitEZlRUMktVMkJmeGxtYzJQNnJ4bGMwUE5wQk9MWUowaml4TjNNQzBRRG81aHA0Y1lKbkt6MVZYQyt4aTZjNUxFZStyanhudnlmTGFsdzNmaW9RL2hNaTRqRDRpQ3BjUHFjYnA2QTlwdUlFRHg5bmdhbDRnUlh1MEE4L0xocXhxVDgraHNEeUFyVHhmbWpacUxxam4vTUNSQzc4RGo3Mm5DRGMyQ1BQQmhaQ0pxMGd1WHIwQWgxNEIzc1RRNktMYlBOcUV3STcvdlducjFkUHUrUkx1TGFEdVBIMWdvNGZKeHZQVE9ESWVLZmpQMEIwblFJSFg5RExqWXVHYi9zR2hPSDYrdzhHbDFQZHNBR2FsUmtrb2Q4d2xFV0JvWmhyWERmTU5FNUN2L0VEb2NxMWZSVElSWkY3YVcyMlo2R210RnpwS1hRazMyMWE0Lzc3YWRaRDBlT3BPbnZTUlRsWkxycGIwemUzMm5qaWFzRjljdmZSM09iZlpWS00xRU13NzVyaWcvZko2M3MwRWk1NXlNWHdsc3A4cldPVjVScWpRV1owQnNBTTV0QjA4RDU1QTMrSm91ejRYY2FjOUxCWVo5UHlKVzg2N0h0TUdrNHNEU2RIZ21Yb1dlMXBKeGI3MUoxRTc1VUNQdWkzNHVRUHFSQ2tPajJWd2ptZWJFMVJ6aXdScWhQcHZUU09pV3FhY0JrQ0VLOTJma3JTOTZ3eDJHa0w2YjAwbkpCVHMzdHZXcGdHTDhFVi9pWmdUanFlUWtmSkpqV3BtV2c5ckN0QzEwSEdxTXp6TTZmeWcycnFLRnBYSnExTlgvWVI3WGgzVzFLNkVCRVRZb3VEZVpQZWxETjllRGpnWEN6dG1KMTVwaXZkQU9OODRGcW9ET2dkZXFhQ09Ga3VXdS92aHMydXFzYTc2Y2ZsNFhGeDd6R25NOVNkTE9aa1V2cjRkVTJhdGpvQW1PNUpTdnlRMERKKzdtcmlISy9GSDhVUDVmMFdjZm8ydTNkVjJ1VlRGU0h0a3RQTnVIUzZFOWVuUjAwc2J2eWpORWVlVTFjZDdRMnpQbHlxUWVrYUdJR2NFRnJKQStoVEx1MnNBczlCQXEzeVB1Wm1jb25HS2Q2UHlRTjJqTk00NXRmM2duRTVtdTdpazFlOC81SXZwNWJTSlB2VDZ4Z28xUkxqaFpyNm1QWnlrOU5UMVdaY05ZSC9BT3pQOHo4N1BwUS9PMDJkTk8wSDdGYVNmV1gzcjJXMmMvZ0Q0aG9mZ2JjUFpkNGFyaEhLd3FXeXY2Zmo2OFhZREUrTU10TWZkYkdzeEtmVHo5QlZvaXZkTzAzcEJwYm93UDNaODFrZCtIOEZyOWI4ZTF5Q3U4US9mMVJXVEVGek0yMGw3bFFOZDlNdndMck43cjNIQlVjemxDL2h2ckY3aEVxT0ROOUUvR0dLbzZZbHlwbmhvV2UyMHJ4SkZOQXk3aGN0UFpkTGkzQXRCYVYxc0ljcTU4aE5uQlZUZ2JFbWMrWmxPUEZjWTZyY0pQWlRQL20wNkZxMzJZZm9jeXRPMU5HK0EzRTBHVTZZVTNucXB1UnJnZkluc3FDN29saUE0T3IyYkw1OGh2Wm9lUXdqZjR2d0VKeHJGSmNPYkY4bUcwdUh2V2lmSjlBZVFIc3BQVTNidU14SnA2NTFoK0t1ZTZqc3AwOE9RTE1LdmJobU1IRnRMRDhqRkc3TlR0T1VvWUQwaXlpbldtY2VRanpjcWEyVGUzQWtCUDkvUXJkaFdjS0d5RjYyaDN5Njh3dDVOV3NSL2wrbjZpTGVLbTNDQnpLbSs1SnV3eVZDcCtYZGJxbk9VZWtTZWdhNlNBNm9jaktZeWxFaGE3eXFyQ2tPeDRuOTQ4MHpUVmtpM3BHeUhrbFpCeVNNMFl1SkxWQnJSLzJsZHRpWmNKeWl6L3F5NlRQNERZZDdHVnpsWWU2L2diYTVNQzd5RDFER0xQRS9sc28rTmpwV0hzcCtFUGV1NGN1Zi9yQjl6YzkzQnE3Mjd0S1g0NnFleWNQTkwrSU5mVHh2bXVNNzZQY1pLdGliWmhiVjZzaHoxbDNXUjB1L3R6VkUyVFc4Q3YzaEVHb3JQMUJlbE1MS0o4YzZxYWY0Zy9DL2dYNVE1dTJ6TkVEZk82bkRXWHQxUFlxdDlxaEw3TDNQeHByTnpzVXltQjcycThVeEorTUw1VWRULy9NNEtiVWt3R3VieGRELzBOVEpJdGNYc2hYcTZoemdoQ2UwenFlaUpEUlBLaG9hNHVoSngwbERXSTh5K3AxNVQ5VkZhTHMrKzE1bFBIUzAxcklpdzU5dnJjNGQvcmJkdlNHSkdQZVdPZ2xlcXIrb0RmaUFRdWQzNThqY1hNZVlXWVYvNnZEQ3JmZU04ZGtrbFNxL3QvY3Rzek1ISmlqczEzdC83eTdiT0Fub0hOM0RKb0pWN1NoRzdzbkZISExiaGJiVHYzU092M1FkS0RZMFU2SE5ZSFNzRi9oU3ArZTBvRDBsOWpwU1VQRzlxMVUzbFRrbld3TWxQYjE3Smo2QzQxcC9sNHhFZG1PNVBRSmc4VnY0d2JtZnV1UGpFRVo3L3BLWUIyMGpnZmtjeWN0SnN5YStVV2tsOFZKK1BhV2p0UFordS9SSGNYWGZLTDd4OTRRbnZSSnRzUHRGaytaZVpnOFg5bS9JMjhhUlVmaXk2N2VjYmV3VHUrT0ZkbkV4SHVOL3lxMmY3NGE3OXAzYU9qNWZ3UGhnZno0K1VZRkxXclQrcVM3aU5jZGZqSzlla2VHc0xhSk9zcVc2NW1LM1NHL1Z4aytmalZtOVBPNWJ5MVBZTDhVNHdlWE9hdm1iWitOVUpJNDAvT1ArMVMxb2ZxdjZWUDBjcHBmRmNhQS9GWDdqL2FyMU54Sm5ZYXRRVHZKYkxrdi81K1B4MkpmRVp3aFB1aWl2TFdWUGZPRjVpeWJndmxEbXNmNHBLOXV3VFkzcGZhMHAzVzZOWERzczJ5N1F4aWpPKzlJOU50V3grZTF6dHR1cWl6aVVob2t4bGZlbWxZVnZwOE9lZFp1Qm4yZmpaalgreGE3elJUejZMbFJIKy9WdDVwcnFzR3VxNHYzbTlrdlAwTVhXUVYyczYvejJwcTYwZ09MMzBwZXZyYmxCY2JCV2JUd2dXU3JkMWxMWmY3R1Y3dE5KWFZ1Mm9Vb3BHMmZaR2hTMjRPNWtEUERQeDdGeSsvdmxjREUyQmM4djNlNlg5aExKSXp1cnh2QXErSUQwT1lUeW9NSTMxZk9IK3ZkeU85ak1KbFpSUElGU2QzdkRvSG5idUdnOGVvRHZ2NGQrZUJ2cEd6dElycHd3OFNzOXdvWWZ2a21qQ1VBOVBJSTd4MmgzZ1NUT1FsM1pyNlh4Z09ucmNaOUtONmdVS3pQOVhpYUpMakI5MU45c2E0N3ZITlNmcWFoZUtQb3hLU0NEdjl2amU5Ump4MmgzWTN0Qk12V1ZlOXlEYXp4d3pjNE1hTVBCMXZEZU9iZGVyK2pyUVV0RlVhMS9QelhGVVFZUmhoR0J5cFI5WFRIWmt2VzhiOTJpTFhkUjVVN1JSNCsrZjZUdlhkK2J0dVYwcVV4aXFHellmbVdUVWxuWnA2Y216cTBadW9HbTNqdlRnTXRCVEk4RU1LRkNmNEliYlRicGdTL09IYzNMTjRjRFZMVnh1NmdFb2t0OURydGJhOWdQVVREeUJod1E4NnA5RDVkeUZtVml0MHpwZGRGN2JOTFV4UWRuY1FSRzJpOExyc3ZzRE1BeTYxYnpHa3NsWnJqRS9aMVRLUDZqL1VDeXBkSU50RVYvclNGRG1DdFRyMVFyTVVIb1N2ODJYRWJ1SWlXeFVGSGZoMWpIMVJPaEpvSkFHczU5Wk5RT0I5Z0JxdURtak41czFmMUsrWDE1Qjh4c2tGaW9UY0VFU09JTldZdmtURVF0MHBSOWVRLzRQaU9vaWdpWDVwNERNMS8renVHQjlPS0F4c2Q4WW1hc3dZRkw5bms0U05td1A0cU1ZVCtFYXpLQ3VRK2RubWYyT3Ayb2VVODFsQVN3VkVBcWliM1VHSzhoTE9sVW9lV2FST2wxN3J4aVhSV2NWL0J4ckJjR2JVbFJPQitvLzhjYTgxV3BwUVBwR1ZqbTIySWNMUGRJMndyWFFLV2ZtbXVJQU1rallwdzVtcW9CK0V6elVDVk5wdUVlbGFtUmNUblBpUDROWmRSY3RoMUhWNkZjczF4ZDZSNnNJUy9QOGpMc01hT3dTdTBuRUc1SEU3amY3NzZRTWFmUUVZTThwU1kvTTlVbXhWcHViaHhEQVFka0NDajNqdEVaTktkb1h5eGdRZm04R0R6cElvQjAxVFRhSDJKcGJJVzZNZ3NscUZRRCthQ3BkeER1VkJyTk5ybzYyQ0c2d1MwNHFQeDNscVJGaFVaNnUwa2lhTEo5VWN1dEtIaGVwbnRGU3N4NVdWQ1c2MFZWSmQvdUlaZnRwQjBKMUF2UUFIU1gvaDVvTndtd0YzMlBITEo1dVd4bTZtTEt5VEpJcmd5THN1TnFmNmUrZytWdEw2TzlJdlA2RHRvanNnaFlSZ1Vmb2xMMVhOOGM3enU3ZG01eDlXYXh0dUdFR054U1ZPWForU1BXYVROZ0RTczQ1dW9vU0wrMEVzNlA5SVprZEIybDBiSk9LNVZTczNCaE9CWllSOWZBd0wyYnR6WkJlNGhxSUVLc1M3dEZIY0tpNytFRDRqM3VrOHYwR3NVVmRXdkdOdWpXSkpWd01wZnBWZVM2WmhQUlNSbDNPVnkzaTM1SVpHcTRWTytjQ2M3ZlplYzcxcnFoYnIrS2ZyWm8zMUF2M2JJTXpIVWlZM3pTZmtNUWRxUmZIbnc1MEZSM2hpb1NoLzFVR3M1VFdvK0I1QWZKRTRiOC8zbEJuYmFTek9Ea0J3TW55bXRuWUsxdGlZUDVhVkpxWFpOWHJhSTl3YmhDZFE2TFkvT1ZaSHBabnRHK3I4TXUwMDlyY3BnV1NVNnNQc0E0UUcwc1dQcnA1cmhoK3p6bC9WdVAwQUNtMTd6UFdOR1g5TWhhSmlMWE91VEEwRFRMQjlDTzROK3JwV2x1WEd4M1lMbUo4SDVMeHFXOWJvL3h4YmsySmxOTlhHN3BVT1NGcTNkTXpWV1Q5cHR6amZFZ1hINjV1VDFaNTFXdEs4cGJRNkVlZ3JtZlVlZ2dhRVBxU3JlOVZQYVJSdXFLcHNPQlo2bjN1QmNhMW1YY2M2U0gybktzNWI1RHViZmtmWXAwc1RoS2wrMkhRaVl0Y3Y3YW10Qm1STFN4QjRaWDBNSHM2UTdLOUF6YWV2Wk5DMVdxU3VJQUg0SzNXaC9VWWRlWUxyclc0N0JsVHYwK3BmK0k4by9aZHQyN3A0ZTIyWkdUTXI5cUxIOVduajNieS9Ya0hwRXFjT2owNHpaVlJZMVY4ZDJpNzFudFVXYmd3QVJEY3k5dkdUUVowajY5M1NlTjRiMVNuUmpIejUrcTdUZW9yVkZmazVUamlLMElmMkdiRXdJdjFqZHozdmxteHRmYmN0Zk1VSDkyMGdld2FJL0IxbENWYmVXNmRoOTJWdFJFTVRpdWE1SEQxSXJVMW9QVjR3WGJRWjVHcXJVbDc1anZVTnMraUptenFPMm9ySU90d1JKekg1bk1YMi9yM0N2N3psSUYxVDczaUU0TCs2d2lRMHMrL08ySmRrSzh2cGh2TkhVZFM4TjVZYy9oOWtZNWJFeWJwSEk3SnRJdlZlN0NPY2krSWQvaTlpWHhBOFJIVUxkQVhWakk1c29hYTJtNHBsNjN0bTh5MCs4eHlPdGZ5LzFGaThSVnBKT3dQMVRuZDA1SVAyWE9EeWQxZFpMWDl6UmxqdXFma0QvT0pJelcrYUtrcDNyaGsvc3QxNFMrOEhETithYUdNdG9oUHgzeDRUMkZBZHRQV0I0eThEZFJUZld5UFdweXZ3OWQwbXFKMEJGcSs5YUxvZHlXa0Q0aDhCZDg4WUhwVy9zQnRTRlRCeTYxOTJ2YStEazF0a3R1UjB5SzJpMm0zZ25iS012T3VxbzNxYXc5aEtRWGJ0NzZFTm1aaHYraHFHM2NQV3NyY1owR1NLQ1AzRjl5ZHFUdlpyUXpSN21FVHFVYjRya2phcGtmU0JkdFlPT3F1Y2dhN2h5empUcHV1OFJyZGpXeHQ3T2cxNUwzVExoM0RMRkhQRXJvd1EweURVcXlqbnlBMEZ0amxQYkNkMS9QZTlmZ2FGRFo4eWlhSVhMV1hFVnJNeFo4K3c1MTlzVlJNcE96bkFjT2wySy9pTmZMSWZzdEg2R29pWkNnNkZrT0UvVU8xQnNjNFlTZWczamp6Rys2WHlTUkhDVnlzSjNzbE1zMXJjVEhHMFNTNWQ2LzV1cktEa3BSNkoxampUWGFlYmxrRysyOHZEa1ViUnduYWx2VEd3eE0zOXBLTjdPYlNlY09WYzR5ZStZZHU2bGhNa1pObFhERXMyU2xzamRkU0VHaFBTUnZRSHZQSERSMURpM29BSFdUTGUwclU3VU12NGZ6ZU5Kd2pxM2JVak5OQ2p0YzExSkJ0SmxLWWkvUjFYbXozT2hMbzVXckdkR0U0dWlRcDJKbHBQK0pPZzl4ZEl5UDBEQVJ0WENwenFhYXVzNXhjRllxaDhmVFQ2bXBLRjRiWDNaUXBBVTlUT0tsTXR2UUNPSXRrZHBGVjJoNjlObjNicmx1ejlJM3lWdEhSNk5tNVpzMEttbEtSZHJPbDNJRXRwejI0ZFduelBBNE9DT3R4anN2bmVsY1hCMkpEbGYyY0hxMGd6QjlUbWptbWM2OFJHNjV0TWxySHJtN1lib2xsejNZcW1lR3hpcDNnZUY3N2RSN1hQZnFZSmRYbS9kUGRuQW81RW5GNnFqcDNGQ0Z1YTcvVUxsalBkdGhJOVVXZVVTbjVNRXpNbUk0MlJwZWkvVDhlVWpNTWVxQTd0MUNyd1JGRDJpdk1yNlpaOTYxNUhUSEN6SXVnSFBzalBZK1duYlc3NldiWG1hS3Jtc1UzbEMrbitpazQxQjRxVVhEVEJ6Rm53NzdhNUw2Z1BhYTBrdHhBMGR4b3ZHb05zdTNwZVRmSHJ1eEEvT3BGVm1pYzBia0RYcTRmQVBrQWk5OFpKV3o5TWNrZGZZcDk5cU83VFZOQmE3dWM2VVo2ckZiU2VvYVV0WTBIS3l1dzFGYTlUZ2kzU1BlczkxVTZxellpcDdCMzlWNml3Z1BoU1ZHYjVzZ2xpUVRSY285SW54YmlxN0lCODRyNHZGT3Y2YzZwOGVYQkRVZEtlakhXUCtHN3lzd2ZJbEtmQXM5YVdRVlowWjdEM0QvTmNURGNkSHhoLzY5c0tVZTFlYjIxdHM1T0tYWjlDcWVFOWRYcjhBcGE5a1dKNTJGckNPNFpycjRINHRtOGVOYWJkRFU4YW5SMDdLSWFLMloyd0E4QzBWVzc4b1JLeVNUYjNPNXdub0JSVW5Za1cvV0ZYcGdUL0J1NkFrajlBNXcwMTNXSTZQZXc0bTlUbXU5VW5RcXc5eFVoRHJjSXh2WVhiWWRoMFNob0UyNWhmYmlmV3VtVU5xeUY5RGU3Z0owa3dZK2RVS25MSjlJRkJ2UkZ1cW1JdnVRUnkzeEErV04zSzR1ZTVSSUozWWthaE9uT01yOTROd1dmQnZsSjUvRGdTUDVmZWQyUE05MHBZazc3MEI3RXRxejdRZG5PZG83a2pnd1ZiRWZTV0xmV3c3WEVkRzFlZk5rbklZZHZpZW5qNkV1amc1NWFUTHFTYmdIbnp5SjZPTXF2UFduc1NDMS9GR3NLL2NPb2hQa0F3eElLbGNmVEorY25ma2xSQ2R3NUlUU3c3aUQzNDg4QS9XYmd6TFczVm9xcE5OZWErbnZBWlZkcU5OUEIyVTR0T2lOUkhsMFNNeHZKdHJSTmFKZWNrOGh3aXZaaytJbXJtZDVqWFFBNnNUSXU3WEVVV1FFZDQ3azdYREhMKzdHSUg1ZnBoNzZiMFRlcTVIUHg1b0IxOFB5dkdjWjIwbmlCVTU4d3JYRWg2ZFlIZmRUdmlFUk9Xd1UzUzIrR0d6aVdobXYxZ3ZIZkVlU1FtWk5vek1CdUlYaEF3NU1qUEVsYUtUUDY5RUx2Smk1K1NCRk5WRFUxRlNYQkltNmpLdFNjemlDZzF6d08xU3RrQ2VKSERGanlzRVJObkNRWDVnQjU2WUJXcTg0dUt3N3FLOWxCdytTWmFzRlRmcWwvK0JvcXVzdU8vUFlYZ3hNSEdTVFRRbXppQ241T0Z0WkhVb3hhcEpHMldWQkExWkkzYnl6S2dmMGRVRVE5QnVFbGV1RmJJL3ZIUWtrRnB2OFFjZVlpQ1I3RlFXaldCT1o0T0VrdnBpa0JtaktvY1BkT2FrOExGOEtjeHcveXdXK1pJaTRRV2Znb2VaaW1KeTljbHFLY3RNUUg0QnlwaDczRGNMREtOUFl3M0NjRFJoS0hodGlrSURaaW9FMmFucVU1aVlpRkxFVDBsOWRJdmhzMXM2UnQ1UEY2L0VxRjEzU1VBSmpRdU5xeHJ3eXFTdDUvVFYwUTZyN3d1ODlOdzlxMU5icUZLNWk3VHprdVFuWDVwcStXYnNHN25Da0FtZlJMeHJqczVaZjZ2ZXRqcFlKem5JYXJUMzh2RTl4TWxRL1hMWkhpYWJzbjVicWpNb1NLSVpiUmdCcGNnK2d1ck9VYm1RV3RIQTh3RmhKZUhuK2dKNjVQRFBQOXF3bUxPRFFWeVVnVzJTaU90TUF5MXdJcjFrNlhDNHlSL3NwT1d5b0htNlRVQlFOa0d0ZTMyT1Nnenh0MFNkTnFLQXIvcEIrK2poQWJiTGgySEFPcXczTjNYNVkzQi9RSmZTOWp2NGdQdkxzNW1QNHFDYk01WE9lTDBlNFJEZTZudVB5Z3JvbytGQXB4MmM1Q1lBL29DWVhqR3I1UmFKOCtLK01jMmhlRWZPa1pmaEppc0o3eEhVbHVOOURub2FtTUhJeHZlUHdubi80d0RRY0M5WWxYY3Z4YkVHbmVhdHpCSWVIUXdUemtKVnRsQzY1VEdrUGhXM2RxZHExYnJPNUErVUlhYkhzTGZsbWZWMXBKQysrNE11QTJlL0xRWHhnTG9xOWtMeWJiK1VRYXduSDd6bHozcGQ5WklKbUF4TitxdzZsbjZVeGFyWHNHdDRBcnIySnpIajFEQm9wSjBDd3RneFRSWDBDdnd6ZHoyaVNnRjljRHV1U0E4Rzg2aUVQSFphU0U3bkQ0U0tCOEppdXdvbXZrSjRrcjB2SDV2VFVyWWlhb3I0citJd2V5UFJScUlmSlVIZVdveTdUdWVFZHFuNVlvcW9HM0NaL2lTOS92VjhzcU1tUGpnQThhQkt6OUZzS1MrZnlMbS9GamZhQ3ZXQ2IwcUNVa3VyK1o5ZkF2RmVpMGVPVkhPeGFKUC9HSVpjekhpeGtHNDhPMG1nR2xwMEo0TUtaSjJnanIvYndqdThoazVDTHdweFRaR2VTQ2pTdkg5SURQM29mQ1YrOTBmZTBzWnpSeXR0UzVRRTYzRE1DMlRWR3VMb09WYlB6RFJhOTZpVitUR2c0dUN2YnV1dDhUZGdtcC9mSi9GVTBTcXBVMW81RVpZelhEMUd6UWRWeEptTlNDWnVkMkYvUHhTR2R6aDVWbnR3dVNySUloMXFRUzZpSmNtb3ZwTCtNTm5FM3NqbTZ6QTZGU2JIc2d2eU5tdUxhTFA3NENwZ2FPbzJUbWlxWHp1M1RoM2phYW01dTFiajVXRnFiNW9PMnRoZzhtWDR2MXkzbHhPdy9zejZXMXM1WTM5cFNTVGMwcjNhZlRHMFloK3F3Qy84YmZXNGxvYUhPckZ0ODNNZnhJVE12ZFArZmRIUWhhWCt2Zjd6YkdYL2gvbGtpU0RRNTJocCtaZjl3RW5Nd2p3eEYxdEhSck5mM1pIbitFUjBka2pYWHlzdEZZbHBacjA0bklsNlZ4bWcraDE0NThHd1NQYXJ5MlJVd2xYbWNWTDFLd3ptMTQ2Tm5iSlBVVUVhcHBZemlCK1FmOE1ueVJiY0RpZkxwY1Z1NThMbElNam55bzZodWU3SHNPWkZNLzVLaWdyUHh3TnZHQTVmNG9SN3lMYkJOVEk4UVR2b0x6eFFNVUhocWZOWnpiVElhYmlyc1JjbDd4eVh4TS9JelBkZE93OGNZZHpoY3hsUlp2ZFFmbW1haFF4UGpyVFpLUldDT2gvR1ZHbVkyOEpiS2JFT1BWQ0EvR08wRUdONE96NC8weHF4Sm1nWG45eTlpbVkxalR1VGV4VktxUXVWSU44ZDNpWDhKdlpSMEpwQWY3dEVGcDFUWHJPdVRjcGhqSjJxajRtTW4raDJsdGR5M1dSZCtCWGU4MlRJQ25DeGV5TTZjWnM1SURtYjhFdElVbk5XVGxVbzNyNjZJaDZuQTg4NG91bUg4TFpUWXFhQWovRXJqNDlLeEdMVDNtU281WHA0ODcwditVaFAySkcxR2owYzliMlpiSTlDQUdjd1AwazErMVd4Z1pvTUg1cm9LQ0JudUt5VEs2K3ExRlBNdGUrVXZPU1JCaVFJMUI4YXBkRFBaUW9yV1ZMZXBLZDBEeHNZZ1hLb2F1bXBiVisvd3RjT0xVaWxkZmwxRWJTbGRmanNxWDJhR0lwWDBHWGNwRWIyT3VtUjl2ckNrbzE5T2RTNlhLMnh2dmNFRDVFYXpNM2V0TWFTTTBWcURlRUlweEtPMW9ZQVVTajdUSCtHK2h1SUk3akNPR2lNcGdhOVhsc2xoMmhlUzJsWXFWK0VrYTVGdVJqVXpUVTZaNEpiMFFWRmlOQzJsWVdPTEdsOHJydUV5TEF5M3g2YlZVV245cmxSK2dzYU1hcUp1WExrY0tUMmtGcTlzdHVVTWpwOGZuZzBuNDhMVHkwdm9JbWxJTE9BVDBWWXFlYWdHd29jVElDMGt5NUhJR2ptYzVNdXlpdDQzK0ZtUjFDTDVlTytnUktqSFlVMFVtVTFWUklkWktGTGlMWlY1b2l0SVF4RVkxc1V6cXZHOWxxdUpyUWhhR25nYytZQlRTNW5VMUtKWFp2NDlTbjhjRnQvZ05GbzVNL3hSaHNxTmpxUkgxa1h4enp4WXJTdEpxc00zVndwRWJ4V2tPSkNHTGs1c1llYk05M2JvUW1zSjRKS1l5aUZza2NoUVI1dkRicDRtamFPYzYraFpEVjdSbXU4WW5zcnB1SkpPamFMUVpGMG55eWhKUkpyVDBxV1UyeS90WlcwUzJ3bVp4VnVQRmJtRkQrRXJwY0I4dVJtVys5WERhVnJtdTg2ajgyeHkyUU5KSER4cW9mTGxBbWZ5S0ZmdThuekpURUd6cG04QlltM1hwbXhEM0ZKOFBFKzdSWktFM3BhN1pRdW5yaFNzVkFKeHZKeWxKRE81Qks5aUhUak5HNWZ6VWFzZW43TFFXM0dIODBSVEo0R21RSHBuYjdVdFpFWHhibTR0ZTVvSWZNMlgwVFUrVEtyeDF2QUdYTklvU3NBc1h6RlRlSjRlWDVwUUYzbXZPOFVveXdNV1o3UFBXbDdXZ25nOXE1UVRWOGRrTG05a1BLMTZqNHlVNnBUbkpjbFNOZlJTcHMxY2ZqR2xuUVJlbXZTUjJ5RnN3c2l0ZDZTRXMvWjlycVNEUzJxUWdvVGFLRDBweHhYVVM5QVNuWXVtMzB1S1VoQU83OHhGb2ZqNkVpVC91QnVBY3huSDBEVno4V2QrMlNmaDY1b3kxVElPVVRRQW5VaXg0OVNVZmhYNkpYcXVGSjJYMFh4eUdQUmttTXRPR2RwNDNwckdkMWtFZW1CbXBRdndwR3hBTDlOeE5MK1hTZVBJMVJZV3ZlY2V6K2pQdXRMTmJERWYzNlg0K1FEWTBKZkZYVmtkVXR3Vkc4TitNbFhoODFieEhmRWIwQjM3b2d1TXhidmJISEtjN2xkVC9JYS9QWGtCbjlkM2Fqb1Z2ejlaQUVEbUhSNjVsaEpmMmxkenNkZXg4WmkwVUNibE0rZUVNb3lmdkVHUkpvblNQTDdpVzBuSVhTSm5YakJpWnV3dEsyKzNMUjFFTHJwWmhPdzJ1YUdqZEY4SS9hWng5QzZMUHRqcFdmenNYUk9uNStmdWthaDduMXduOGVQSFJjUFhBKy9SanBQR2RlUHk4bklWL0x1d1FMZEpYQXY0ZXBlM05iY0VyNElDb21zQi9heW5pUnR1dkFQQzNOWDZRNHpCV2dWckw3Q3VoU0c1WnlRRTlpcWc5M0JjcndKQmdQQmVDNUE1OEh5WEcxdTM0SVBpZnBzWXZTZ0lyZzM4cTloOVMrL0F1SXhDNEpuWnRiQzI3UWkvUW03QWdmK0pOdUVUQkNMT0F2TXlqUEJBd3VkTkd0aS80QnRIOENVaytCK3JZSk1DRzg5MEtlaVJKNkk3V2E2RlgxZDFHRncxdnVJSktTek1tMG1jUDkzYUd3TStBVjZjWEFnN1BUSGRyM1V6MUE1WDNBVHpvdEdZdGRjTXFrY1JxWkE1UGVyL0RDME12QURTLy85YWtnaUJQYmNmMFZ3VXhTZldDRitySWZlakM0cFRBMjBFSVRyODZZSzdBd2t2QVgrLzRxOURXaldLaDRoTXlCdUlST0hEZitFV25zUEhXS2JTUjdVUS90OWs4dXFOVHMvdys5KzhFYnVObDlpVmZjQVAvKzVkK0hkaENHdzlTQ01oc0cwckZoTFhqbTJNUnNFTEJIdHJiektCMFpRQ1ZKTlhmNTNRYyt6a1FrZ2pTMC9zQ3lHQyszVWhXQWpXdjFDeW1odGJSd1AraXduaFRHbjZ2NU14LzZpb1BTcGo2VEwvYjB2Wk0vZjBmeUdQLytVYlN0YjROKzhuZjRzNXY2bkZzenJqbkc3ckYvSlc3WjVpY05tTk93cHBITmttK2hKdXliV0FiNm1ELzJidnZVTWFxK2JpdTFYalluWHM2anVpemlKOW8vdDJZbThvd1Z3SzN6R1F4TXk5RURiMnQ5VGIyTmExa0d4UyswZnB0Y0tBZmU3Tml0ZjEzQWZtOGJmQ05JblNwQUx6VHQ4RVh1QmNDT2R2MklYQWI1Z1V4SWtlbVBhRjhCU0h3V2M5Y2ErRi83aktrY3R3MkJXeEpsYXJmT0RWQ2c1Tm9QZ1BCS2tUMHZtdmhkOHh1TisvWHdwdmZ4TG1kbURabTFnSUExc3dYUTlZUW1SdkNOcXZoSDRnMkp0TnVCRmNlMk1MY1JKR3NhQURVR3hMSEVKRjZzRXY5b25nd1hGQUpueEx3OFMyQkQyd2hFaVBZOXNTd3VCSytPbnRqeC9GM0s4d1lvWHJYNFNyWXYrdnlLL2NtM2FnRzhDMmJ1ME12aDF0dkNDaG4xK1Y3eVlWVm8yMzVQMVZJeCtHR2F5NER4TU81dGlKOEJyK3djSlFvUkVvNEV6VGptTnlwZW1xSWZ3dUVMOWJzRHd6ZVNPc21JczJtWW5obE42akVJU0o4QnB1c1JRTHE0YXZSNnNHQzhrYjduMUJlTlE5SUt3YWlXc0xsWHREQlQrTkV5RzJFd0h4RkFmWEZiTzRKQlQwUUFpUkJDc0JaQWNXOSsrTkhqaTI4T29Sc2pGRUNyUXBoUlZ6UCtpcUlhekkxYUdsb1lUcTZtTGdtZmFxSWJ5MlBJY09pa1prRjF4ZU1WbnphN1M1ajJWOE0rdTYra2VNTVdEWWdvN0doYWhFczVUSExDOVRJQXM5QVZjRktybzZTTXJNRXBNTjFKUU40ZW9OL1AveVJ5OWZqQmtHaWU0Rm1IdUNNTGkwL1NqSkJEeFBmSFNGZFdzcy8xTCs5NnRJVHhKN0U4UndweTFFMjl4R24wUUpFaGlRb2lCdGVjRldCeDVrY1RRZ05LRURpTEFFQ1FzdkZvS3dFTXlRSG4xbzlRcGVJdWlPN2dWeFVoWUpoQTV6QUgvOCtQNWRlUFhmRUZDSXBibnQyUHM3Tk1hVnNHb2dTdnorblZzZ0IybGY4TDA0eVNJb2ZxTGswZ3NndDhlQ1R1UmNFb1lYd3M3MVRGZlkySTlwYk1lQ2wxd0ppN1VYUmREK2g5eUg1WnhnaGltd2lMVXVlRWtzME5ZZlpabFdZQkpqMTB4cUdJMFZOVVNRbHZhUVNqeTZSYXdFWERXdzJkTWdjb3NxQlVobWhWcW9rVkFWdGcwM3dtdjdXeTVKb2I4anJFaFljTlY0UTRpKytnWjdDUzU2TDdBTGlIUHdhbGdjYnlVVVhTeWlDclVHZjZ3aTdUUkpuMEl1TTBrSnYyZ21xSG40dVV0dmtkM24xQVNEYnFBYk5xakROTVVYSHlDdGJnRENyNnZIY0Z0WmpKQ0pJV2FoN0hIMW1FQk1COTdZNkI1c0s3OVZPNjdETnJwaEd4TVJORmtxTDlTeW0vZFk1YlZYQkRtUUcrbWd2d2hvbjFrV0xQRWlJMEx6cnhpT2ppbEthMWVPcHlSZzF3NzhSNG1panVQT29RZXFDZXIyQy83OURRWVVTbkl2T0FiMks0WkZLVjJkeThHbGdaQks0V2xUd0haMnJYVnkybjdKeDBZK0NmTEhYdUJzd1BmcjdWZjhqSE0rR0FIOXhhVTJKeFhBakZhQk9MMFFqRFFoOFJwZEtINkhNdGdHajZ6NHBWNE5wSzhyajB4UGQvRVNFellVZUU0aXZBWjJRUGZzZmVlTjhIcFRFUHR2di9ZdnRmLysrdnRxZGZYcjVkWFgzeTlYcTZ2ZnVBMk9YYjNkZlIrblBzc1dkczRLN0kvTTV0ZDV4ZkQvNmxIcmJQUWdnVTRZWkFEcVIySzAwUStFVllOWStOQTZJTlJBWjh2OU5YWUs2aUkvankyaTNlakxGZThNZXp1c2cxYjhMc0J0U3NuUWFNRGZzVHZBb0tMNG1yRThha2VveUFjeTR0ck9ZdUYzSVFrbmNSalVqc3pUZSszZzVHdUt2Rk53RnVZUUR0SFZENGl0cWR4T3JsaFNKd0dtTmQvVm9kbGZvTnhEaWhaTmVGeDd3N25zVGFCdnNweUtpTFJsSlJCalY3eXBYWC9KTWx2YjJZWHdpZ3FPNjEveTJjbFBjYzNINkN2aHg0OGNRNitmZCtBZ1NhOGhUUGxjSE5pbklEMVBMVmoyb3hmd1BGVFMvZVRHL053ZHFuTWtYbTFDWURNT1U3Z0xVTHhEV0RWc3kwdEM4dmV0Wisvdzd6V3FrWGNzaUdmNHB2SVQzanM4NHhzaWlYSVlmNEZheDlTVDRwZlhrV2V1K1krRVZTT05LWGc1amY2T2FRemkxQXo5U01lRzRsa0tOM2VPOGxuWi9hZzdDeWJJdm1aTmEyamNCS0ZBaGpoSHdmL05ZVE1tVE1qSXlmKzFvYk8vTG5MR1NkVG5YaTRMek9mZXA5THY2SHNFQmh5dERIakp5M2l3cThaMUVZeUd5SU4yOGdiOTZpWkpGRisvZmJ0T0RYc1QySkFJaUhTNWlyZm1xbEdhQ21HY242a3F0QkhIczBLSTBERjV3Z2x6WkFPWGhQbWxvRWNSOEV3czJDNkVuOHFQTjNZVXhsQ1VlSENESERzcHZ3QkNwLzZCdmJmTkN3RWZDRlVCaC9LcEZtNHF1RjRJZUEwQS9BdGxRT3Jld2FkanA5K0JiSFQ2RGQyRWYzbjdsNkNTb2d1SzhGcDBVZGxlUVJmazZDcUtHaGZDcWxFRkJQMWNUSTg1KzNqTVZvYUdNSlJpd2xYQk56aVM0WWJBaW9XTnZtUHNUU0xpTDVDdWlaTndZNlBUVDZTMTBObm5GUkl4cFZoR3JpSnp3NlJScndTeFVZRGl2OUNEb3EvWEtUdG9yNnhSREtNSTBhNGFZWENKUXl1WFVicHg3Qm85V2NUaDRBaG9xdHlxS1FJT05aOVZJbkZNOU5EZTYyWUNNbUcxSW1PdFZnM29Jc0QvNGlGWGNHT2NNQkgrY2ZXaCtZMFlKWGordXNucW5GL2tHRURnN1J6dVg3L1dydkNWbDlnK3NqY2VONkdQTFZQMHhYRmtWRUt1ZUF5aXdZK3ZYQmNtaTA4ekFhY09IRi9mRVg4KzMzanZBaytJREVFTWZkME92TkkzVGg0Tld6VWlQWEdoUWNNQTl1cy9ySy81N0I2MFZCREYwZ1hWanNwUkV6bFZSSXhGdzRLTW81UXpYSVo4cFkxVE95TGRLbWJZTERBdmQxNWdoYnU2WWZHVFo0ZXNRb1BCUGZsaExkN3JmL1VlQyt4ejBaVlhpSytGMTZidTI4RFVZOHlyd3U5Q0dpUmVBazNDMTJuZ2ZlT3BwcGFJLzJEd3BSQWhORjVlZjNSd0xMaU9xSUQzejY5b3NKazhmUFljZ1NIN2Y4UUZ0Y1A5aEdPNXd0VU9tcUd2aVdkMlpOZ1hycmYyMUVVNGRoQkUxL2tjMXpLbk9RajBvenVHK1JQNXlIanNvOGNhMFBxK0VsNWRvZE9GNDRJRHZnWTFSaHFzZzNBWENQandKSmNhQkpGdi9seW9Mc2NleDY3OFNBd2I1V1RDeXhVTVN5RkJDQUxRYzBnNHE0YncyMy85K20rWC8vL1hmNzc2RFRtQVFZSzBpRjRZQ0pud01KOUNWVkI4VTlsSSsxc3g5TC85UktWREJYWFhRbi9qaE1Md1l4N2lnbHJsMzM2Q2YvNS9RaHFqYmNXSFBlUXM2OVRXUG91NFhMSWNSVnRPUWpHSkdPS3RoeEtaZUxISU4wUW9nWFJhMWF2UDd3SHg4T2xXWEpFUldjSCsyZ3NzZTErZ2tIbUYyNmhML2ZMUXZPeGQvZlQxSjNhN2Z0TURvZjlaRXRCblNHazNWbzNmL2pTZ2RNSEg0U3plNE1Ec1gyby9mWVYvWW5CTDBFTGlnaDhLY1dxNmdoNExDOXZjMktkT1plc2lGVlRiL0ltdHhkQkRmSml1YmFVQTIwOVd1aUZuT2RDcThueGJDd1A4eE5lRFZBY0xhSEtqVlREMkxQcWhkRUpzNGx6VXVFb3pyekQweUVDc2swaC80VmJScVk3dDFXdGtuLzl1MlVIMnByUko4QUVrSnZqc0Q0aWVNb2dGa2srQ3liL0dVLzlxdGZ2cFB5L2VmdjNuYStHZnpML2VmSC8zZzRmOTBkdmFncmtKaVd5Ty93THdDN0k0Q1Q3L0dvZnAxY3I2NSt2VjZncis5ODEvL3VyNjhkYzNGYWxMdjgrWm8rVjJtdjVmQUg5QnlSejhPRWpMa2ZuRGx5RlVZM2hKMVUzNDUycTFlMXRWRjNBSTRSQUdOdklSbjFmMlJvZ09YZ2dBSEd2aG96UUt3REUxZkZWOHc1anljRmhiRDg0MENpcEpIdWZ6OUZFajRvek1qK2RXVnB2VWdYZXl5SHc0WXAwZVNlb2dCRnExbDgrbXBGYzVLVEVKR0l4bGNZWlJnWkRKV0JKMWFIemVYbnI3azRDdDM1MnJKN2xCZ1pJVVk4SFF6Yld3OHhKWDBJVWtYTnZCQlp3UHh4bFJ0RVRZa2V5RklFTkdIUHF1N08xemgvTTViek5jY2diZkhLZTNDK0VWbHZyUVU4dzNCaC9Lb1FneTFRbTUvNUlHTENSa1k1ODdhNllFaVlMZnhTcit1Tm82NmszRU5rQkpNRnlBaHptbkNqY0N3emc1WTc3Y0tDNWw2UFdqNkROTlBibkpyY1pZMERlMllPOGhNRjVDa3ZKMGxLT2pXMkdVMkJaTldCRkFpUE5jWWlIYTJGc3ZUR1BCRHBLTlo4ZVZYSllpKzZGNmZGNCtHZWRPVnVrWlBqcGJSUnZDSHJEbU5oM2lGZnB5YlFaY2dYZm13QUNkQVA3akc4NHZTZ1JkK0RoYkNDZ1ZBOUlpbmZ0VUJoVHg4Y2w0SzFwQXg5bndlRW8wRnpUVjZTdXJWUU5PVFBNdmhNZHdRL254UDJJQnVrYjBUT0JrY3RJcjVKalhaUWl4d3FtSXV4SHh4UHpDYmtrZWNjdVAvL0g0SlJGU09DSzZoVTdhUTk5TElHM2tkR3ZoMkNVV29IcWNtMFNvTmlKeGthZ3NrMGs1TFFMTnpMRFluUGdraXVzbE5wYnNGZU93a0R6SHZoNEEzVndUdllDTjJkY0VKNFczOGhQanMrQi92bmx6UnRvajBZTjRuam1KSU5GL3ozaEpBY1dwa3NlRGNzbFJzOGJxUTNZSnAvSHpIQUxxaFI2M0FkUVhMNlAyaWg1bVB1TmNsbEpNb013YjBhZ2tTM3JjbVZEK05Ydml4aWIwMTJXTUZCTHRTSzVJa2FoQUdMWjYrc3Njdm4zL3pzT0hxd3FLTE1UcXg1U0k3V29lTU1OWWxSajFteUlDL2NkeVBOQndYaGprdFJDZk5wR3JCeXhZN0k1d0tSM2xwTjBMSm5yTTh6NCtnYWZxazB0NzRDTzIxUm54TDhpeWVDYXBUaEFzTzA2OG9MSnlKZ09ybFBPQXorVklBa3Axdy9Eakl3ZjkvSGJqTi9qeDY1ZENvckcxTUF1L2ZqMk9CM1FVV0x1c1BBT0FYUU42dlRiSGc2RmluSlNFdnVkenpVak9EU1FLajV1MVp1WXJMSi9MZVJDWDBESzlRS3JvbXB2eStqUUFGNGg5NkYrS0Y5LytkSUUxUTVHS2RBeFZ1ZkJnOGlkdzJna1dKbmcrK3ZCSUVscUora2h5QTg1bW9KOFcyUXpGSUZDMnZhbTh4K1E2OEM5eWhGYytzRVpoY3U5YkNTWTgxdEZOdWFwTlNXRjBiNlRIMEdhM2RkTWxpV3hCRWdxNk1GekllTXVoUVJmWUY4SU81VkNqSFVUSGRoQnQxOExHZnJRM1FoSmlpdVRUM3pocEJ1MHhxQld1Y0hidWE4SWtiNmhyODl1cThadndPdGw0dm5BbC9DNXM3QWhBNmZqYmF2VWIvR08xK3UwTmV1Zk5HNlJZOHN3Y0JCRE9lK2QrUitEaDMrc2dxdGh6Tk1rUDdpRUVGc2Z4VUVENVd2Q1MzQmxFSCtnR2dCanhFamRNRThFS1V3UFltTzNqQ3lGT041c3dSWlZyUW1GOFErTXR3c0JoSElZYjRSa1lxM1NNMGhPKzA5eDhTRW9YeU8wclVxdFliRjVoaEtIbjU2VW5IZi8xSmVrdWVmYmVuODEyS1hJMi82SmlzV3JpNGJHeHZEaUVMNDUwRDZRYk84YXBIMGV5VzlpcXJHUHBHWDVvMmRjQ3lZWExmeTFubWhWMWkzd3BOcDhrV1NSd280VE1veTB1Mk8rcStka29INkRBMGtXUnBQSzErSXhtMFhIeWhaaVJsM250cEVGTndXdHltSHp5N1IyMUsrdmV6dGQzNXVnMTcvUGpmNGNlRWpiSlY2dkdOZndESFhWY3dEK1FhYzc5L0tNMGZzbkt1aTRPOTltMzJOUGVPaWpaWTF2K09aKzB5bWYzUVB1V1FUd09wcVAwTEQ1eHRwd2FmYnhGQ3ZzTlpiVnlzbXhSM25lRjdERWV6bXA2N0JtZ0N0OVpBTGQ1YldGT2pCZVZXWW5vK1hkaEJsMDlRYmNzUWFmVUtPTWtxL3lZaXNsblJiNEVqaTZGa1Iyd2p4Z3JNUWtwdnEvNDFWWEs3UDdIOTBNNkJrRWhyS2puWDI5LzVoeGR2NlhJSFE4YUY0MHQ3YW5UT3RhbDUvOEZBQUQvL3lIb012VUszZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:35:33Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798760134"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: PRAWMDXJIE5NOPGPS7UXEY6YRJARWSG6O63WISJ5BIJ366NAPAVA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "713"
  uid: 082c800a-3718-4f56-8fca-095c5af19b5f
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUNYT2pTTFl3K2xjSTNiNHgzWE5kdG9Tc0tzc1JGZDhUbElXUVpWVVpXWUJvOSt0Z00yQWxTd3VRakdycXY3L0lCVWdXeVhadHQxOThQUkU5SlVPU3l6a256NTRuUDNjQzNiYzdsNTI5YnIvWjZpbElPaWNkTDNnSU81ZWZPdy9lSms3K3RPd0loSmx0ZFM0N2JKZDkrNmJIdnVuMzd0aitaWDl3ZVg1K2V2RzJmM0V4N0w1OXAzVk9Pa0IvNVFlV0Rld0VOVVYveE9iR2l4SXZERHFYSFRHSUV4MEF4Z3o5Q0RicW5IVGlSRS9TdUhQWktZWTQ2UVJoWXNOSGQzYWdCMG5NNkJ1YlNTTkxUMnlMQ1FPUU1XRmcyc3pXM3NSZUdERGQwLzVwbHdrZm1NUzFtUVI5d3BpdXZra1lMMmFpMUFCZTdOclc1WDF3SHpETVhyY1oreW14QS9ScGxNWXVnMERFaEtaM2VYYldZOStkZGsrN3A3M0wvdm5GNE4wWjZpZUduNDVpUmc4WTNmSzl3SXVUalo2RUd6aW1ERDgrWWZBZkh5TTc0UFNRMlhtSmkyWmo2Q0ZjcTY4SDFnbWpBeER1OEdodnpEQjQ4SnczWVdUam5wS1FBYUhEZUFHWjVqbzFiRE1CakdNbkRHN3I2eEZUSUxUNDhFMFVBcy9NbURkQitaSjVFekwvZW96RElOSVQ5LzNuVTB0UDlGUGM3djcrMURYQmwzOHgveUdySnAvdk5sNWkwejNBT2VDZitKV2VKdTRabk5RbXNCTTdQdHVFd0Q0cjJ5ZmgyZzcrUkoxNWR2eSsvaUpKd1B0ZTEyZnU3MkcvREdPRWFXRDlHZHVicldmYWYrcW1HYVpCOGlla1d2cmJJNjBpM2FTYlFwaEphWUJBWG9BVUllRnFQdUptVjM5K2tNVHgzWjhmcnU2dStEdng0L3g5c2tsdFJnOHNackdhODM5K3VwTEVqeC8rWEZ6eEgrY2ZGdS9mZHJ1bnpKMXJCNHpwMnVhYUlxdVlJcUxFOWlPZ0p6YURDWmdHSHNKRmtHeFMvejdvZkRucElDS0NtOCszRXgxaUEvNG1leFNqMHdqREJCSlYxRG5wRUxMdVhIWVFZVGYyMENnbzZDemNZUHBqcm9MRTNrUWJMN2FaQWo3TVE3aGhiTjEweWVSUENDR2xHOXRpRW5jVHBvN2JUbzJkazQ0ZWVYSXhqeTBMVndGQ2M5MjVERklBVGpyNTR1UE81ZS9GVW9xSFovT1BkMWVMMCtRSk1oNjgzbzRzeU9sS0dYVE5qSE5OZitsWUtyZGVxUkxRZUc1citFOERVUmltSzNicFdMNmNtU3pZR2g3M3pzNUc2UzNydW1ad204cmw4K0hEZ3R0cUh0ZlZoYVZqa1g1RllSNnUxR2xYRk1CZW5IQzlsZjhVbWF3THRBL2hOZStOSE5zZkExR1F6MkY3MHMvT1V1ZWhPTkZjUzNucWlwUGtuU2k0cnRuak1rM1JJcHNmZVFZN2p6NTZGMXZSRzZXeVA0NHRSZDdQQWdrWS9qaTFydkI0czJBS05CYnNyY2wwSUU1MmNENlo0WTh6ZS9IQ2IvanBkc1d1Mzg2eTRVSmFXdE5sVDFvb2krSHRyU3lKSWx6cmJYaDlxOTQ0SytYY1dTbFNvaXVEeU94TDJVcVZ0cWFINEtDc1ZEbTIrSjFqOUVYSFlGZk9YWjhEeG5ycUdoblgxMVVwRkNkU3FDMDRiNlZjT0N0Mm1CaktPTlg0bmJOU25tS2pienFXUCs0Wms5dGt4UTVUelFmQlRCbnVOSFhxV3NJd0V5ZlNWaFNldGxyR1JjWWpocVhlbHoxTm1YY05uZ3MwOWRiSnZ6T1U4VTZjUks2MjZMRjRUcjJ0S2Noa3JyMmR3VDVGcS83YW1Tbm5qdDJQblJuUVhHTWlBek1iUEJyc3dOY1Y2K05LNlFHeno3a3JkcGthL2pqUkZoRGZvOFRJUm9FZXpMZEd3TG1XNEF6dGJBRHB4NTBGM05ZUXdLTXQ3MUpkbU1jUEM5TjU0RGt5UGxlTWFmV25rU1VzRVIzTVZJSnp2bnN0bG0zN3BnKzYyb0p6TFZVS1ovM2tuY2dQbEpYeTFOUFVtNVRBS0YycGNsY2Zvems0RDJwM2EvckRXRnNNRWEyVytNYjl6NExwMWhDV3NKMWpDY09OcGd3ZVRHRVk2OG84MHRTYllXVXVFMm1yczNLcTlxV3U4YUg3ZENOMEhYVVVPaUkvY2xiK3NHZjQwb1BKeXBubGcwZE5Icm9yZHI2MWxFRlhaUWV1b2NqN1R5b05kODR6K25LcWpZZDdUWjJ5dWpJSEtqdCtYTEhEbmhGSUR3aXU2bnkzVXViQTNQZXFjL2ZuVzhQWElxMkwreldGOGFPMkdLUVFMK0trTitTZGFHRXA1NDRsdUVBVWFEcXhJZ2dUYVRuZ2J0ZFBZN1VyTFJaTGJhbDJwYkY4SlgrUXI4Q251OGRlMXd4a0lBcVEvcmc3WlRuNG9QYTQ4WElOUGtuajRaMjBuSCs2VzB0M24rNVd1eHYrM0pFRkZ4Z2U5NmdMOHFPZVZmZTd1YWYyOVVRQ2hzckZrSitJazNsM3BVbzlNK1BlcnBSbFF2QkcwZHdVR0lMc211d3l2YVBnZ05mMi9uM255MGtMUS92VHRVRmtiK0xUSkFJbFQ3UDc4ZmJhNDVad1hpWXJkeTBCcEZyL0JzTEd0WGc4WDFNWVp4cmlUMmpON1R4cmd2NEZNMi8wMTZ6ZkcvSkI4bTYyNE5hUUR4biswaEVMZXBvRGF5SkZobS90UlcrVVBLamQ2NEpmUG9aNGZXdkNZNEFHekdBZUdldzUzQTlQbGpMc29yMTBHNzJ6czY0ekZjWnJiVElGWnYvRytmallwZmNpb2FHQnF3bFNwcW56UGVScnBpOC9XUXJJTk9XMm5JOWY5cUdyTjNRYkQvSEN5VFF5NUhsUDh6RS9uV1VpM0F2WEswVmFtNzY4Ti9kNHpxWXFiK0hlcE9lRTJySEQxUERsUjB0QTY0Tjd0WmpUUnlRZjhuV04xa1dmR2VLWkR1VG5zd1VYYVY3THZ2VG43aTNjUzN6ZVZycFpkZ25kb3psSnNkbWJnMVYvQ3F3UG9XT2pQYlo4VytOdGp5dTFOMFEwMkk4VFVaQWhmaUY4WGNNZmJDMWgzTldWWWJxY1RJSG1nL09QUko2VisyeWNHdjRRMG1wa3NJTmIwNWQ5WFhYcXVHcmppMitScktKNFU4NS9hWHFlK1dqTzlmNzJPcUpINldoL09hOHpvZXoxNVhWMW4rd0tmQ0VjUVg0b3lLa2xnRWU4bHZPM0VDWW1YUCtIc003bkM5cUNQSFlKMi9EY2hUZ1o5NHkraFBjZy9CYnkxTHVEMzJZRys5U1loOGh6QmErN1ZlYVBrUDhkeE4ya2UxM0ZXWGhONzJVaWR5Z2RBL0x1YzBqZnJLN0lmVTBWcVQwTzlxWHVNYzgwWmR6VjFKdFlGSUFQOTd5OU9IZXV2V0d4N3pSQjluVmxBRVIrbXErbmE3QUpNTUFVV0Q0QUZpdG5XTzdqOXJxeWNxNXAzR0E1c3RCVUxkSlVDNWdlZHlFS0V0QUluOU1FOEdqeDZ4VFNMdWFIT1Q4Wk9hSWdSVm8yOHBEOFZxZXBwa3JBekVSSERMRHNXWmJyODBRZS9rZVBpM2xXVHI4US9uQXRlQTBqajVabE14WDNOMVBiMTZRcGczVTVMdzRZL2kzQ0lmbzdDeDBaOG1kZjJscnNPZEl0SUY5Rll3cGpIK3BYSXBRTFF0ZXhsRUZrQlBNdTFHTkVLSU9FY1NwZWpUT052WEJ1dTdlT09abjJESDhaRTk2YmFvcThOb2tjTWRqcFgxQ0hNV2tkU1owajJVVHR5LzJ6UE5sUGdLYU9QSkh2TmZZK2xGRWl6NFdhOHBUTWduazQ2MCtCeVE1N3BqOEhNNVhvTFhlaG83TXlNS0dzaDN1VEhUNXEvTUExZld0clRxWmIzUnRFUmpiYzI4cmdFZXBsaUJjR04yL0ZNWmRaeWdCOFV1RCttSVBabFFUbFdsZTc2L2tyNVdtdjFXSHR3TDh2L2hMSFNCZnNXdXlGb3d1eWEweWtVQlNHUFd2QzlhekpqYVA1RUk2eXUyS2Q0M3Foa0VRUWJ6clVTeGRjckt2ejd2T3dLc2J4S1B4bksyVVFhSXRSaXZkL0YrOC9zditoanFPclVvemZJem0wTTVCT012SjBZQzN2dXVEcUZ0S3dQNHcwQWZjcnFSb3d3UlRBZWE5WUVHdktMWklkcGdBVVRaM3VJVzQrZWxEUGw4S1ZLajBhL1ZFSytad3VqTHN6SDJ4bi9kWFRTbm5hNmNMVkU5SjNXWkJxT1MvemlNd1FvajNrMnl0VkNqOTZvMkFXNUhvSDBtWFhPcUVmWlg4UjN2S0RycTF5NE5OZDExdjZNbnovcUN0UFlObVhIMWVzdkRkWnJXZndZcVF1Qm50SU81WjZFM3dQT053SjQ3MTFKV2VtUDh6Z09sWXFGOG1VdnBDdmVjVU9kOGdtUVR3TjBSdDdvNHhqVTNEZEc3UldoR3NpSjg1emZ2dVh5UTdUSmVIejA2eVlPNVpIQXNCN29CZWZYVitOVW1zQ2R0cGRkeWpTZUZscUxvU0RodGNPWmN4K3BWaGd1bnNwbjNBQnROK3dmT0Nnamd6NVlWZFRCcTRSU1BzWlgrNXRvdzlsRjhUM0xkWmRKL090cFU0ZnRRVVhRZDFSaHpJWjBrakdYUys3dzQvUDYyTEVwcXZROG1oZDZLZlo2TzJuQlpkbzZoVFNkcWdKTWpDdjVsdHpzcVpsV2pIWGE5UUc4dTZSbC9NSTBSdDVxNzY4dDRSaEFuOGJpcHlzSVA0eU1lZnpDQjVZbGtGNUl6K0p2RlN1UDhqWE9QSlc3SGhuOXVWWVc0amxOL3pJbVU2S2RUalYrZUs1VkdqR2cvUTFkODNKdkdjSXkzVEZQcmxtWDRyc2dtYW13Qkt1TWpoWHRHZDQwUkVCNlIvK0RrcitCOXVVc0lMOVV2Ykc4c2xkK1hLTTFsL01lL0JvUUhvV3dEbmVvMFcvRWIzbU5ub3A0UVBsQUkyalFhSXBQU2dMOXlMdnBsb0ZmNE85MFplekZidXN6azI5OGE2aExxVW03MFFCMHU4T3lzOGNobW1KSXk3VDFIRlBWNmVRTnBzNHVldWxwUTRtNzVGOFJIMFdlaVRhQTVZd3ZJYjc3TGsxVnZjRTU1cElaMFA3QWVveFB0eG5aallzNStGYlcwdm83WXpjYitBUG9TNlRRanMvMTNzb253MlNuYUl3MklvQ3RNRUwyeUlWK1hCYndoanFJUURDMFN0MXlCemZsTzFCMFJ5MFBYUmw4R2hNNURYOUhVMGJNNlRqYUpuQjlqQXN5dlhEdWJvUUJ0ZkhhTC9ZUTJ2bnV1YmpPVWhmbVVqUE02M3VBN2p2a04yOFZ2RSszMnZxYldWZFlqRitaYzhnWGdINWVZMjN3WFVjb2I5NXoreExXd1B0WFRndXQ5T1YrYVpDRS93MGIrK0ovSlNtclp1Vk1nVUczSDkrRHhqS0ZKakJEYmJQY3RwcW4xTkJXKzAyc2FsSHV1RUJML0hzK0RUVC9hcGhqRGRjeFVnWjcxYktOREtRWUlERzJCU1lxZ3pNL2kweEpHckNLWGQycURjcFZDNk5RTW9zcFp2cXlzWFdlaHk3eG9RTFYzZFgxN2x3dnFYNnQrV2k3MnREa2JzclJYSXQ0UW9aSm9WUXBSUldQcGp2Tk9VR3ZhL1A4NlBIR2NjVUlRZzRxS1JUVEIyWTdFVUtFYlB5b1hEamhnK0xuYU9wYmhjcTNTdGxsNWlzL0dqNmN0ZnNVeHRlYmhnbEI1d1JwdXNCYTJNSGJVQXZLU0lIUE5waHowaWZvbTJ4azRrM3AzMW4xaTBRa1doRmVIZUxGSWN0cklVUFhjZFE1RXhqNVUrV0wyZTVONjdZTWVOOFRxWGtxVnNwMTRJVXJmcTNCNnlWOCtoNmNjakNHRUhMYnJ4UzVxRTRtY2ZRUWtTZTNveUw0RTQxK2xZcWprc1Awb3puOWdheUVzWmRVZWhGWm44ZUdiN3BTQ1VDbldXT3dJejdzRnhMMEFMRW1qL1ArU3NGeE1UaittajBweUFmczZaUjVGcnYybVNmSXJqTElaNE1BZXlSMUdXSEdlWWM4dDRnWHBQWm9wdncvbmlueXdYM2ZVdDd2c3hzOEhhbHlLa0ZyWjVGWFl1TE5yb3lXSC8wdUtXbTlLRG0yTlZ1SXlnaFhBMXFnSGZJVWtGYzQ2Tlg4Wndsa01Dbk9keUloVTU3RUlsblkzM1lzMWExMU0wK0IxYllNdHF0MUNtVXJCQ3UrNDhPOW5iT0Z0eTdmSlBtZERUalMya0tOenRjbzRhMDBKRWo4dDNTeWhlU0ZPS3psRnc3YU1YRUZuekhpeDdTM0d0anJKVDVJOVE4YjZHbE9abHVvVVFzdjVtK2UxaE0wWnBGZnBTSWt5U0hVZFBiTUxtSmMyMFVNZzIxZFg0U01JV25yYTMwQU5GUVdiVDM3a0pINmZYS2NZVGNhMUY2L01nN3B4aUR3QXY5QjZVeXRDaDk0dlZvd1ZuZWR1VVB0OVprM2pYOThhN1NCNTk3c2dEVTdIcWFjTkR6dUlZNE5hQ2tGK1RVNGtkUE43a25qZXByeFk0L2FPcTBXOUpIdzVQenVGck9nUm5jT2c4ODByQ0pWMTcwbXQ2ZHZGOE9hMFVzNk9wdGZLYTJWc3pMcEsyaWpCT0R4NVlUTmUvejF2WWxBM1lveS9ndGJzY1ZYaGxOdlNwaHpFL3hYdmRLT0JCK2pQWWRzUWFRbFN6eVU4NVNwVkJTQm9HdURNQ2RNdXdad1MyVTJqTUxTbWQvQUN4QjN0K3FjbGUva2xNTkNyZ2w4VTVDVFhtZDlLQ0dhZmh3Mzh3cmZTMVJOQUsyaVZUNWFqaVZycXJ2YjRrQWc1cjFJcmNhdStPZUpiaGp3N2NpdzVjWHlMdm1qYndsamxRTUdtdHFvdy9hc2kvV3pGMklFeW5UbFM3RWJ3cWZJVS80aDlzU3B4T2lhVXhvT3NVd052MXhxckZMWjBvOERUUi96UG52c2k5dFRSOXBQR043SWtIWXVjYVllRzU1c1Q1T3lYUDdzcS81NEh6R2o5YWFENEFoM0JJNWlXWFAwcGRkYmJLRy9lWldMZnc5enkxVVlvM3RUWFljNUJaVnZ0Y1BXTzFyYkJFUkxaK1g5cGFpWVk4dlJkOTFKYWhWYWNnSWJ5LzJHNWZ6ZHJUUGluSEs5MTl2cVN2U1FQU0FOUXZRbkgxZGtXT3MwSmhWL1BrdE9EMzZESHZGY3Y2endsSGV0eVdQbXdKVEdPNTFWZHFhd2ZvdHZVY3RkUnEzOEpSY2wvbWdDK1BNNGdlWnBsZ29VbW92SUIwaWhUQXlmWGt0OHROamJTUGFjdE0reEk0NWtUMUlkL3JCNkEzV2xRNUdtTDJtaHp0ZkMwMHIweFp2YXg3OUpoN3BnLzNVbzBCVGZwQ3ZyZkI0dGZMVVNTNno1WTlFcnIwQXJrOWdwYzdCM2NFNWNTemxaV1BuSklwcEVSNHRDM0ppQ2srdUpVRDV0cnV1OEY3K05wVjhFRU1ZU0t3TWVXVnV1Ykk1YkRSMjJJVTZENFpyRzM5WlVWYi9jOHEwaytvYnE5VittVXhkdzdjQVpHZWF1bzVGWG5vUVA0VEQ0MDV4MnRrT2ZLeG13aTBwRDBUZXpkbi9vOEgyZGdZN0FJVHRFeENqM3h2REgvWU5RRG1YK0ttN1l1ZkE3TTgvR095Z2EvcEQ1QmdwN0tObEVkaUZvdG5UQkhsbkNNT0JnVlJCOUwxbnNNTXVUaG9ZZWJTYWpGVUg3TVM0bm5DWnJneTZHdVdZS1lKVm5yeEhLb2J3RkdrQ1hDY20rZFdDcUM4TG9pNlRSQU5xdkh4cm93QXBWT09uUWdMc3hicmloTktVcDcxR2pHQ2pmNHVOOUNiY05yUjRSRERvejdkb3pTcitsNWdtUy9scTUxM1h4aEJ6MVp4M2Q2WVBVa3RZbFk2Ynd2dzRCOUFzd001RXJFcCt6TGlleVM2ZHFqbXljK0RZTTU2RHRoNXlvTkJqRTVxSnF2UlFkZXcwVFpUUmJ2WjRsZDd3YUh6RWFzb0F5ODVad2ZaQ0Q2eVV3UjdDV1ZkdmN0Z0dabFp1dVpxWlVZZnBrYVNVTW1COExUeEYwQzRYUGRFUkgwZnB6ZUo4SjNwdHlUajFOUjZtcGZ4YktzRW5zU0JlaFNsa200azVrUVlvaU1NalJ5eG10V1ZiRW93cmcyMHpuZ3ZndXFaSU5MZXd1eVBzMUtvNGNsN0tLdkwwcUVQT0R1eGRmQzZUQXNwd3lQdWNhMkVBWGhyRlBXUmJrYzFjajJ5d2xMMUhSM29QTzBOZW5vM1Q0UGVIZGNJOE1uWmU0ODlpRzlDVDJhSjdMV1pjRVYzSGN6QVRvODhCMHg5M2taZFNHRUppand5UDZ4cFpudm1FdlBhWU9NYlFudENpRlN0emVZYk1qT2RjWXpMZm9rd21LTytVSWFzdHVNQWtucnFWb25VMVZVUVpWblJFY2VZY2hldGR3LzRidmNpZUxwNS9lelMvekhJdy9IbHNLUklkVmQ1b2lvdzJiYzNteVJEZWZLanpEeE0wN3hhWXlUamkvUlp1YUtpYjgxNDNtUjJuc3crRVp1WXJkZlFpcHh2dFJDdWlvY2ptb3ZiTHQ5Q21YNDVQc3E0R005OTlORDZFenNPSXR0RUdBdFl4QmhOTnZYVkVYNHNNUWQ3UDJKYjVMUWJoaXQyVjJTMXdUR0VRR2I0RWhia3pwejMzMkVaOUx2c0UwWDFkNzdjZVM4ZG1idXZ3Zmc5WXdoaGx2U0c5V1RpUWxYSUFodE1mUjJQcmRob3I0YjlpcjlKVlAvY0ZjTjc4RVFxZkcrelpwM0gySXM5enBHL3NJRG51L3R3alhhM1ZsVUhyVm9nMSthWS9UQmJCZkd1UXBLb0dPZ3FWRmFJeGNpRWJNd001YVFTTGZSSW9wZHlKTDBMYjZCRFovemlYR3RKaHlvU3R0MUNWdGhTNXpkVlZDVlFkZGNWaFVzRkIxM1kzVWhFVW1WRnVCWHArUllJRTVSb3JBdS9IVEV6SzlLYVM4YTVMRXdtNzlKcnVubWZkWGMrNmpXaDM2SjB3OWpSbFI5ZzZGWkJxQzNBZWRuTmxtb3JZTXRDdUtzRkgzQy9VeGYyNWEvR2pNSGVKbVA1d2k0T3M4d0VPcUk1NzBMUkhRVlJWN3Vvb0FEVHZyZnpwUUJlSW04Z0hTQ1RyS2pUejE2M0pWZ2ZtQWZkTjEraEdlNVJnV0ozN0dwcUlLRkVGbEVrdUtNQ0VYR1psVUswSURsWURWbnRpMmlGM2pobXNIWEU5ekV6QmRRMVBwT2VJOXBRa3lMRkdrdWp5Wk4vYWZQWW1lMEhnaGhPZ2NydEJWK2Q3UzVGUndMbzF5YnV3Q3lDYkp6b3Fvb1ZodDA0RDJJMlA0MFhJZlkrQ3VkVVlHTFJUWmo3Y2Y5TllVeER0eHFJZzc0MWFIRWprdWEybFNqdExsWW85L0RMWFcyRXIwZUlSMm9CM21qTFBORlhLM1h4ekpQcDVNVG91eWxyNEJ6dk8wRjdJZHM3WDhzbFo2Yklxd3hGTGtKcDl5VFh3M3ErN3JFclZhakdvSmxubExncC9QbEI1S2dRaTczQ3NzSml2aGZDbHNjTnVNZVpkVFJWQWF2d0wrQlp5NFIxUUcvb2xmVC92cXJqTkE3b3Q3ckxSSVZjSTVQRVFSeS9zL3dlRWppaGMvV1Q1VnVKT25nTHQ4WENDcHdqdGFIYUkxaWY1NDhpWXlCbm1uMURPTFkvSnlsenVGYnk3ZEVzV05qVXdYNWdzVXVFVGRIaW9kTThTZndEeWdkQnVXeXovbGxwbXNOMkszTXFURnlYa3VwWVdtcktxdkc5SmRrTnVQV3ErbGZlSDVkQ29sdnhGeXpQc2xtK29pOVMzNk1BR1FJY2wzb3I4SUVMOFlWZGZOL0dEMUVOZlFnV09OVGt1QzFCbnE0YkFocDd1eTQvV2xSWnB5dE42NmNzK1hIZUxhaDBYYTZKbDJtTFhQdC8rSVRWMFkram1EMUZDNlV3WjNIN3B5NFRBWk5JbmNkRFVpWTJmN2dtakI0VFJKeVEyaVJ5SmxpcUZHb2tGR1VycE5LUk9wWGgxUjF1ZTRZM2lVQXJ4YWZSdlBJUXd2eEtMcXZTUHNyaHhmMzlaZldtcks5TGpvYjRPdGxHblcwTW9GSUp0QXo0b0cwbktEUFlwaGpZOEhjTXBNOUNhOWkySzN5Q2JVYXpibHNqQmFnaHlCcFhBK25kNHpUVFJpSlhzN0ZVZVF4YWVnT2tOYUR1L0Z1TWNMSEkvK214Tjk3ZXVLRll6RmRucU5jWTk5VmJLRFQ2SkpBd3pYWTFjcEd4NWc4M0h5UTFKa0tFVFk1NTZabDhDSmtDbmtWNldFUE1OZmgwemdBb1pqcGVXUW5VQURtVm5WVTRqWlVVc0xSR0Y4VTVmV3BuUmwzZm1QblNVUGxiZ1RPK2xqS3hua1hnRVZHTHhlRkFBakpNNk15emYxM3dJT1pPMmZEbGJvYXpyQkdjNjgxeC9wVXFQK2hnSm1nWWpteTBRQTU2WS9yQm5UdUIzc1NlQ011YVNLNzVvWFd4bEQ4ZmlwS0M3NHBTWDJjdS8xWURwVDVHU2lSWC9IVlRJdWl2V3RkckhUVnh6d3UzemRaZ1VINEY5VklNRmM0dUszM2g0Ym9qUHhPTEVjaTFoSHVKK3VranhrL3JUcmFWeXFKK0RtY1M5OWpYai9JUVczbGFOSWIxcURxSTNQWVR2M0dlVXJOUVNGaFJPQTAyOWpRbFBMY2FaSVFWQmV0UjVkTklCR2hsUU1TWCtXeG1QbFhHZjhPbFZjdkpqd2ZtUUZ4bDlhNDhVKzJ3QStieG5DUEs2a2xlVTV3ZFIvQWJsRUhuY0kxU0lESS9ybVR6bmFnSE9hTVluekhDZWtLN2VRQjYzSjBaRWVnRHZvSWlIODcxY0p1eWhJbjZJRnNxa05Ha0wzODE0cnV4alFtTHFyVFJpQVhUNnRFS1BUaXhPdUJ5T3hDQ1VvYUpiUFpIbFYyRUU4VS9CbUZLTTRWNXU5VUZtSzMvOE9FUCtUSGRyK3VBdE9ZV1U2bnQzbnhzZWhXUG1haDViNmh3cWZDalA0UllaOVNEVmRpLzIzWkw4ajJaZUhEckZ3ZWZacXFVaGRZUGxGVHExUkNzbG1IWkhMK0hubE1KU25mK3NkWjdTa0ErZ29SK0JWVjlDdUVYN3JTWXJ2eHRNeDYrVEt5MjVZeTg4ZmRvNDhmWFZ1TENnSVlVTWlqWTVRL2lYTU4rYUtONk5UZzJrdWpKczV5OVlNY2FHeDVqaWMxbXBFRGQ1VGM0dmR1aWtITm92QWpuQkl4OHkyRjRuOTFFdTBISUsxeDRadnZuL0sveDhsNzJDNlRKdU5VZ24wS2lVc2NFd0tYV0NxdjZHblRIdHlqOHFiUEZtWTI4OWUyZTNoZ1MvSVlWMlN0cytpOUhiVDR0S1NzYnh3L0szM3kxc1JSK3dUUStuZnBhSGNJMzZnZXJ2RTJiNm1TdytJWWM5RStxdzU0dEllY3IvYjdEOWtXZjJ3UjdhcVI4UmZKd0VxU3FLaFEvcEJWVXlKNnJDT3lxMFZNc2h1YVcyUy9LdVVJWHhvYSs0ellkVEh0Nm1hYmJ3MVQrU0E0ZFVJUWhybnhjN0lDcFBodmVCNmVpcXROZVVKNzlVbFpZTzlsMXptSVo0RlBvbFlWL1l6M1JyOUc4ck5BbE5EVTJSOXVpd3ltVGVOU0E3aHlZVm13RERPNzhtc1kzRCt3R3FNbTNoeXJhd2JRRWZxV3JxcVcyaHJEOU9PbHNkcEhiY3VmemMwWU1nVFBURUM0TlBHL3ZCZThwTHdaekdpYjdXRTN0emFvWis1NlJEbjdLQTMyM3N2MUk3VGpxWER6cUk3UzhuSFZ5N1paNVhmWUZ0ekkydEozYm5NdG1rOWttekdCVCtLTm1FQU5pYnZCUU4rYmpUT2VtUWlqc2pYSENIZkZwV2ZQbUMyZHdIRzlobytxaUNVT2V5Z3g3WW5aT09IYU5LVTNhZ0c4QzI4RFMrbkhSd0ZSbytyNFZUcVgrRDMzVk9PaHZiOGVKa2srR1piR3hnNjdFOXA1cldDdVQwVHJ1ZG9tODVoMjd4QklPYXJtV0RueGVwSERTMHo3WTl3MDcwZnVla3MvWUNxNmcvMVRucCtMWnYyQnZTZFFHdW1XN1lvSFBacVhSQ0xTVU8wNDFwRjRQR0VMYjVJek9OazlCSGM0ZVNSQ0tDaEVaZmptRzhicmdReTlyWWNZeGhvNmVKKzBsUDNNNWxwNnpMaEFpR3R5R0VNZndnTG0ycm9JNjRjL243SHllZFRRanE5Y0ZpVjk5UURlR3EwSlBPbHk4bm5kaDBiUjhKTnVTOEU5Y21PdzgxcGVlS2o2RWorbTdYbW96ZXpySWhjdHJQMVBtakxzakphakhZbXI2NTFTWlRWd3R1azVzUDVyYjRMaE5qcEVzRjBzQVVsaDVrWkxsVFUvUlFUcUMzVXFUOEZLMXJqTGtNNVlFRUV2SlJmZlE0Zk1wNWdkdlNsU2VRTFVoOEZhSkhuYzRqaVU2VlowV0FSNHh4WWw1RHNIb3pmdVFob2JIRStobXE2bERrUnUveU14cm8rNVhLdVNzZnhIRGVjSjR6dEk1QmF2UWxsd1RFeU1rejFMNzBFNkorS3ZxNXArWnJtMHdSODdRRUFPZjVWcHpFeEJtYXgrSHBaMGRoaXQvNzQzV2U4N3RTbm01TkgrVTVvTU5PRUorYVA0NU5kaG1YRHVWcEdmQ0ZZNDFqcjZ5MmdkWkJWWE5BZitNS0RRak91TEpKSlhpNHdHME9CQmJ6ZFpPMU5QRCtydUxvTGl1UW9IZjAyczIrbE9uS0lNRHo0RndMMmJMbjZKM3F1YUUxa1hibS9nTFNyYW1PYnpiWGR4ZHJNZWpHMWY3elhBMEVZdy9sUmkvRXR5Z3ZmQUoxYXhQaEdPcndxUEtUaDk3WjA4a3VnVHI4YkRrZFMxM3dVYnlhajVkQW1rcHI4T0ZXbHNibzNhTHJQZEJyNVVtZ0ZsY1hldDE2UUp5bzQ2ZSt1b2pEV2EvNEhWMTd0NDB4Y01XaTE2MUh5Ym9wNmJNSm8zWWN2NjUvOWlxeEgwZkpSN2tiS2xuUG5hbmhibllITEhzL2l1ZVA0eUgxUHZxVXRhMUpSdWR4cXBWTk1EM2IyUlNkdnNlOGFweVovcGpzVzlEVmxGNnpUVER2bWloZ2lPaDB0MUlsbElPUDNvR0JzVnIwM3Q3dzNZRzZjSTJaa3MrcjkrNkczN0UzYW85NnZ6NmI4bE02b0pQN3RvWXpFblJzOENZNGx5SkFNcUxodDhYMi9LMVhmUHM2SGtuR28vTGdIME5IeWFaVTdqdGFMN2JsRUkwVnRpZkdtUThWeS9GZVd5SUY4WFg3bEs1NDlpcDRuNGZYd3ZCUlY1L3dmczNXeit4WFBMZWplOGZ2UmNiNkNSaStCZm5WVy9IRGVFakJGUEhWd3A5OGNLN1QramUxdlBnZlRQOHZvYWxTdHIxT1BqekxjK21ZVDh2NzUrbjJLK1VRMmVzSDVTSGR0N3MxKzdmZlNBZGtqNUZ6YkMrbkJRS0RwcEYva0NacS9DeUhUMDhUQUREOE9UZzJkaTN3Vy9tN3dTZjc4MjJOeDd5TUpqQ051NW9nUlVpUDhjZnhzbzRIWXNRM1lQRWNQZUcrSTdNLzcwRzk1NGZJY1R4R2Z0N3dsV05JRjFoZTkzaHBhVTN2UE82REpFK1hpNlUydmUyT2x4S1c1Y21oTVNHdlJVbFd5cmlzS3NaL0MzL29wcVdNaVJyeXBwVVdvYTYxbnNjckJTVFA4TjlFVndZM21qSUlzQTR5ZW1xblRlSXY3WDdIUGdOb2dIUDVucVpoNDVyQjFDWHlDUWZscytQd014U1EzZ2x5cXZXbEVNN25SdTIxd2dYRnJkUXBXUFVsZWJrRzMwTmZhSzYxbmxBeHFTU24xZVVJTU5tTHZ5ZFBoVEljVlhCeHAwWWdRZDNkTlY1Sng5ZmpHTW0xNjE0U0d1cmN1bTdUSjErNlY0Tlh3WlZVV1pPV2Q4MDVSM0E5R3FwU1J1U0NEeEpMNmNMeDJCdXEzMXp1bHZRN2JWWnYrK0U2WEpPZmluNGVUMmlzelRQWUlkVGJVakhvTlhXRlZuLyt6N2NuU1M1R1RQaWxhd212MUM5Zm92YzFiS2FrMExPdXgzRlM4RkUxM3MwK3JKNGVaT3A5dTIzNEFwZ2ZwWjFEQ2F3RXAzS0thWkF6eERXSkRXRVlmVElETGx3cDU1NnFGblBDaCtCK3Z2MVF4bTRCRFovcHJrNEhOdDIyd1dlblc0TjlBbkJOWlJKa3ViWjZVWmIvRlR0SkhmYzBkZDU5d1RyTHRxOWRaN3V2Nk1mckNsUStXblZ2MFhNbkNYYThTSy8vdFRwaDAxZFhqWE9pTlpIY3JkeFBsQ2ZmeHUyVmphWldwZi9qc3F5c3JuWmNqZ01qa0JPQyswZExuWGNOdG92OWVXVWx0YmlSdUE3cWVzYTByREQyby9UdVZsbjlrbjRyZkhXQUUzQnZtcnpISC9ZTlhIVU93UVh5ZXFNLzNSTWZBYlp0Z2h1YUYzM2IzRitxNjlUMm43M0VNcXpnTlNYK2VpWmJ6RDhnT1RJSDV2dThQUHZoK2lFbEsxci9udFRsVUhYL3ZGSUcyck5lZHpQcjRYK2I5c01VQmNxK1ViLzN5bHlqbnkyald3N2R2SFl0eDN3dE5aLzlUK2VkUVZ0dTY2NldvL3BhL3RnSUNuOFR6bVorSVkvK2VzNlBXd25rdnNUbk1XbktVSTE5MnE3OGNSUFBCUTd3OXcrM0VhNzRmdEo1OEVEMUtndjA0S3gyeWNxcGExSTVIbUpHQ3Ivbm9TQmg2T2VYU2N6eTFPYU12Z0JoaDR2cmpuR2JhZi9Hd1dlMktuSGxWTHk2Y2d4QmRsSE9RamJhaUVJUHBkRnA2QktJd1VBVTVxR3VQSzByc2ZqRitUWHYzVGgzbFZSYVhCaXhMQnZENVNuaGUxRnd0NFp3NitEek5EdkhaQzlRVVZSN3dZVXJWUU80MEdPdWNuSjBXR3N3OHpqT21raW9RTERoWHpoR1h3bzFWU3poUUlxc29oQlJ4a1VXZjM0dFp0emVWbSsyMVZUZmk3L0VpYlcxMEZxZ2lYQlJYRWhoQ01OSHBBS1VhM0FOWEp6U3JhOGJGUnJuY1I3RXJKcEt1NzNPUk1mT3VIcFl6dm0wZ0dLdFVOK3htcUdNMTVpYzVSMkVDOXcya0x6eS9xK3pJVjVEa1RiUHZST0Z1V3NLWTA5WG5pSzhuVVpEYU01QUUwYmpqMzgvWXhQMldCOUZBVzgwcHlsWUtiZEkvY2d2VGhGQkY1THdicVZLb2NpTG0xbC9QakN6WVo3dXY5WDdxNjAxa1ZOdGNRUUdCL3NOSWM1UTZTaFI2T0VVWkhSZUZLWDA0MW9VRTN5MlQ4ZUZ1VE50VWFSNXJ2T2o5cFkvM0dnTGp0UXZ1VWw1ZkhtSEkzcnhGdU1MNWF4NDRpUnUxRjBVUDNSSmVHSzhQckJXZkZGSEZoNzd2akFuU1FqREpXcGx6eFNrNG5tZTNrdENsajFOdVBEVUJUZWs1NHZ6VUlhVm94SGZkZXo2R2pGc3Rxak9DSXVLT20rdnZXK2haL1NjNEdqWldCL0NSejgvNW43eDF6ZlJKaEpCT2YvQSs0Qk9vOFBzbFJ6amRzTEVqNXBuYVBhYUtuV2hqTUcxMDBhcEtZd3p5Q2locldObUErcDlVY0UvRWZtTHY4VHhmS09ySTBkWEJ1eEtlWXEwbk1IdVExVGpRVk9ubWRFWEhWMlFJZEgyalQ2cWFiVzNoT0ZPRkdSV1U2Y0RNVCtreWxlcjk5Y3IxK0t6SnZSNUhUZzJ0OU9VMjliM2VVMnpXVUJWNkExdXFHcTMxVHFhMkMrQzEwL2xiOUxKZnFRdFZlaGxNZ1VhSzUvZktTaXY5RWpNc2ltUDgwU21ScEdndlBqUlpBNHNmclEyMlNReUp4elF5amw2K0VZWVhFTkFWMi93SVZuaHlwR3VCbmVpUUhRdjNvMk52Z1ZNZis2YTdCSUt1aTdHNXc3Q0t0QlZhVStxOVllMnlvV2FNdGpQZUM0MU1tNXQ5S1g5ZGExNk5WVTRLTUNIb2VXMFhNT0l2Y20rd3pxRVlZcDhnMUN3S2VmTy9KRVUzdkhIajNqdUIrZUVEZ21TZnRmVW9mUUROMnRRaFhUNGtUTWRYeUFhTXRIaFQybXZzMkJuUXVaSzFnZjFTK3EyQ2xJMGFOekZpZ2hLdWlPM2ZkdzZNcmtkb3FKZlZXcTJraHA4Vk5HcTFua2Zpck4vKzl6TGZKQktrbDhyYkkvaWxLckFucThoMU5BOFhIUmIxUXpwcnh4WVFielJaN0p3ZmRtb3ZlQlc2eTBidGJrZHFWYS9HSzExWWJ5djRCdWQ0OE0xYmN1NnUzblJzVUhsY09yTXJ4MitwOGJWbFJYZWE3d2JydFQ1VEZQWHpvdzZsRnN5ZmJBMWdCVEJmaXhobkpqbzhQZFJ2TUgrNkZ3bzUxcXdJSXdKUE9sRDJTUFBRSVVQbnZhSFlEV2xhcG0yRlVPNFhuRDRkcWlYRk0xcTVNWlhFb0NKVDd2bm1pK3J5Wk9VZktCWEh2b2w5VXR3b21kKzlwRG1HWFc1Zy9aY2ZqZ2IxUlV1QzNsVkZHM1g0cUZpakE3NXg3cXFJV1c5bERuV0h2SkxzNWJZQ2hWdncrT0FQZUhRV1UyTDU2NklNS2VVNzZwQ1hTZ1h3bmh0OUxrdTVBVjRMbFc1VnRiYXhId1Awc0FLeWJIQld1VGRqYWFDUFgxKzcvcWwvT3hBUXZlTGJ0N3dXdzdwM3I0b1dYMWR5c2YyZytkRjBuS0ZKdHRpSWZYYnBEQlBwOWV1dFJTZ29BdFdrTE1RTFRmRFFMdjE2Q0g4Y3QrV3QrZTlGYTlJMzA3WUtJUkNIWlIvTk5oQnFpbnpibmtBdkR4WDJsejNBS3o2VWxRVzgrRHlzN3hkWFptNzVBWXVYTk8wdkpHQTBzRUd6ZlllRGYvMmhPbnZSaU41emRlaVhpNDJXZzRYSjBCbmRvbzV6SlNFZmU1d0E0M3p0dnBKK1FHSmlnOC9LT29HbDRVTFdncmFGMzRkOWFaMktCM2RMUGlpc2ZHTmhUUmM2Zk8zNkhZRUdsL05JaTJMa1hmWG4rNTBZWnpTTlgrUEZ2Vmd5NXhZK2thanZKK1cyOUgycGlBL1lseFU2SzZGejFiWFhOd0VWOUFWT2hBQzRSaXQyREZONTQxYlRDeDBzNUxjcmNETXkvbEVYVFkxKzYzZmxrQ2ZuOUw3SzFTWXdsWTVTRE1iQzYyTnVxbHBrbEQxVUVmZWpUY3RjWVBraGhWWmdydTExRnQ4aGhLdXVhZEZKZ3V3NFRWWng4Y2RTMXlxUVJuaW9kdng5cUlBb0IzaDY1QlhDK0N0cG9yRkxSMkVML2k2WXNKNW9iUE1rQjVrSCt6MS9QSUV1Q1lCckRWQlRoOWFiNUhxT3JNc2RHNFhsY0pRZHlqL3JZL21nd3BBR1gwWjZmOEdzVU0wVklUamh0d2NXU24yc2pjcThxLzJmZVZ3aHdWUXpYNy9BdXJna1NGSW1hYlViaUhoSlZ4RTFVTTF0eHV5QytKUzk0ZVI0WTI4R1MrMjNvNVlrNGV4eUV0Tm5SQVZnMjI5bFFYS2lVSVhtMEo5dWlKVGFQbFUySTF3SHoyaVF6dVVYaWo2MlBsM1YraFdCVTFYOWtkTEFhcDg3bEdEZG8vY1AxRFpCd0d1YlU3czYvWTZkZDlRR0cyaG9EclU2ZEc2bEpWYjVhcjhMYjk0bzFhSEhlWFBJSDdvMXdvcllaNVJ1ZDB0THlCeW5NZFpFRlpkdUhkUnNiT0ZTQmZwMlY1N0hDY0tBMkFWdC96Y09vWXE3eTF5T3k2aVZYTEhBTDVOOTZyZEhzc2RwNzRjR3l6eWEzU05qTnNiYkE4WTdBQ0lnaHliN0pMYXk4L3FEK1VOUlBsTm14T1U2K0lmTGdoMUFjd00vdGZiV043VHdUYktmbXpCZHNwK2J1RzI0Z3QwcVZmYXdoWDVoVzl1cW56WG4yOUYzaVg2R0taaDBaK2pldkRGRFUzMHpiRDh0TDlTcHltT1c0eld6WHNmR2pjd2xiS0s2Z2NkNWlOMGM0Uk85MUFXbGpvbzJCc3NvaTlocFlEWUlqaEI5SVQweTRvLzZHM3pIZ2pDRzBlMTRrQ3RoL0NXclVYeGRIYXd0ZGpCc2xuVXFDaEtST3JIRDlETml3Y0s2eldLVHRmN2tZTHAxcmdMNlZ3c0VzT1ZCRlEvZnB3WGJtcmFjRlJoc05hRGVhMEZlckpkWlI4dFdUbEd0MVAzeFZ6UDIxT3lxVjVFa05McGN4b3E3MXlwcjc5V1hQdTdGU1dDdHBhWkRkbWJ4YTY0YlZDaXgvb3hhNi9kdTBBWFh4cmptd203ZVh4ejF5aWtXTmZYV3ZaVFcyMzRvemY3MVhURlZ0MkR1a0dWMnM4MXYybHhDeHQxN3didFZ5aUx1K096U3BXYVNrVytBNlNGTmI2REFOVW9JZ2VDcC92YWVBN0ZvMEtFdnl1b2MweVRGYXFUY3h0Qkd4clM5VUs5UVRMZDVNWGNsN0xPNTRBTGx1TmJ4YWo1RDZsaWovVHowQlRBbzU3bHZwaGJaNHJPclM4akZHQmc4L21UUEYzczYyS0xlNTZRSHRpRE5OTXRiN09yd2gzNUJHbThWSHhOVXBuWFV1SzJLTVRYMUFVczEvUUhrZUZEdlJQZlFKckxTbDBZNDhPNlFuRTcyYk0rdFdZd2dSeXhQQkJOdVBnTGVZWFFpUlpwTDE0Vjk3RkJLYnVrN291RXV5UkdXVVdDdks2VklJdVI5QjZYRVFCYzRaZERVbUxtTjNaTUtsNU50NWJnNEZzOGxNRWVseXNrSVZaU3dsM3pRYXd0NmxHR29qcFNhK1FqTHpYWGN2ZGovbzR1cmZtNFVybTlwVHpWUGI3RnZhdTEvbHMwV3VJZHpMa0MzbFZyWGFuc3F2SXVkR2o5VGxCWWNLMFZHdjk0YlNnZ2hUc1JWL09lN3VrNzBiR1Y0S0tidHZMYm0rNzZWb3E4bjVXUzlxVGNKdEhROFYyaTQ2N0l1MnRkTVIwUlgrVUdkeXVVZHZpdU83S3paelhQSks1WXMwWTNpK0d5b0dUZTNzZ3p5TmlpbDkvYWMxN3pGcU0rR3g1VXNYNmpEUFk4WTFqeFU5bGtjYmxSbEpHUHVRcXUyc05YZG1zazhnT2NlZFBvdjR6MFRBVXNWWEp0dUx3cmVka29LMWxlZzRBODVvampsSGcwb2VaVUtUR0FiMXpMT1NMR0hTb1Iyd3JEdWtkK2xITWpmR3RQWDh5dkgvQldpcFRveXJsWHptRmR2c3NybFhrOVZ4TjZrWUcwU2x3QjducFJLd2xMY2VuOGUwMlJJb3N2djhHV2o1d1ovaml6RitTOU1NU2NrY3BjYTBhN0lLMFgzSWpDWTI0RjNoVHJhNGtndE1HN0VxRW9ySUZjK3ZBdXZqK1NHclBBTGUrNjVnVGpNWmNZbEJRb2FLMlZOdm15TW91bERDSnpzVzdRcTlaQ1k5VW93RG0xcHdvNmJydVNwRmhYRlo0TjZRNnRtT29kdERXcjdJNWR0VVpQai9DczlHZzBpdkpxVnlKQjFTZ0o1dnNUZkRkbWVmVUc1blBZNDAxS1U3ZVdjcTZPU1VuS2lzWDZ3ajFhTGFXQ3I1MmhTK0NXWHI3S09udkE5QzJnOFdoZkI1aW1tckF0cklSbmFiZjBFdWlzUEpqeG96WFIvaWhZVnFOQU5lOW5LeXpiZUdibEh0VnlIZmtWTUZCRER6VUJCT1JxRlZROURsb2JTQk5ScDRHbVFIcVg4dXRvS3J5aWJFdXVma0ZwRjhEWGZEbERsUXZMTzZTM2hsZTk1V25hdjNHcWFVczd4K3pManpxNmRXTGsxVXAvUk0zcmRlcGFWUnMvb0dFMi82UjVwYVZNYnMxY0g0dUtpWHpqM3VsakdpK2E3Nnd4THVaemJmUlNwODJDZnhGUGxkYUl0Slo2Q01XcnZHdnZVTVMxclgybDRpZSt3VXQ0UWxGSU1VaHlIV1ZZZW5HaFhPcEIrU0cwVlZJbGNLY3FzOUlSTHZvZTNZTEhVWFJOM1Q1S1RwcFFrZXhhT1dxeEFjUHJSUmx4THZ0cDZJc2VKVitpb3p5MHdhT3IwZUpxWlFtYU50cXNxdmZ2bTlvMHJsTnpXSmtlRjY3YUxsUnVSY0hhUXJQQ0VseW93QVI2N2xKRjl3MFExNlB3QkZZNDFJbGNXbUpSam01WFM2Zmdlb1l2NzFmc2VLY3BxQnhqcUN2elVCd0Q3bTZKN2l4QTZleG1WbFdhS2JPd2dSQlVSaldJblFQM2VoR21VVExObW1CbzlIZVVjZVlwRk9VbDArdFpVUDVHREkwSWc5SnRrd0FiSXJ3Um5pU01DNWRGYkFvTHhBalFuUlhPZ1h1bDF1WmtDalFmbkdPR2crOWxhcVFYQkxUcmJybzErdExlbWt4ZGs2L1dXbC9tZmZIaXRqUW11SzdSQTY2aDdCcHBUWlM3RHMwNUo4UjZiYkYyQXdTdnMrNjJldWJiK3YxcCtHN3B1bXZpUXhYTzlYbTN1Z1p2bzdZclg4bTlBcWpFN2RiaTI5TFVHdDlBd1crb0xTYjNvZlN3MXJ2ZXlsS3pyZlhhMnRQRndzWjlGYzkrVjNQSnRvU3lTVmk0dU5ZUE1yY0tBeFE5cnBXcDF2Ylp6dlJsWDFjZHlBanozMjF1b2JXbWNySFJCd2x5TVpEeFM0V3JuanBUdlhJWHJrUHB0U2hlQjFOdm10Ly9MOEc5U1V1RWpyRmlORVdPQ0h3UFhvRUxqMzdlUWtjZmNia1BmUDlGVlZsRHVhbCtrWWJWVXVlOUh1b21Ma0hhNWQ3Z25YbElsbHF2VjFjaUM1N2xVZnlyaE1QT1lDWHVlOUZnYWZ4akFZMk93dVh6OTJyekpMeCs1cTNSMFNseVBNK1pUdkxmend0WVhFd3QwQU16cTFXTkZET3V1SWdkblJSQUJTdXR2U2dNKzRaWE90ZkVxL2xDbXR5aytEMHUwbXVRbS90MEhGU0xEWDZVekZSVThMTDhUaGp2VE9FcElwSWFHSXZ6Z2lQamhKVEdyUUZISEhwVWNNODdkQU1PNXNLci9ycDVnejhaRjBQbmo2S09IYXAvZHFqa1hYc2hPYXBrWEdoNmwyZG5QZmJkYWZlMGU5cTc3SjlmRE42ZG1iQmwzSG11S0p5Wm5lNTFPMGcycVgvcWhXZmJuZzRpVis5MVdncSt0YlVuZGQvYTY3VzVTUkxGbDJkbnVNU2YvYVQ3RWJCUHc0MkR5cXY1ZXVBOW9CVjIzcng1Y3gvOEY3TkFaZUl1R1Z3ZHp3akRKRTQyZW5SMjRETEMrNkJjemlXejdkMEhheSt3THBtaW5OdDk0TnVKRHVuczhqNWdHTGlnUythK0xBQjMzNEdQeTVxRU1XckdNSzROL05QWVBjdHIyWkdUTUpmTTJyWWozRVRmT0tGcG5jSi9vazM0Q0VFUlo0SDVKb3h3Ujh5blRSclk3MUV4dXhOY0l4RC9jUjk4N1dML2l6VEZKUE1tZjh1QTBJa1pMMkNTa0pGaEEwYVBtY1QxWW1aUnFXaDR3dWdnRG1HcmplMkhXNXR4TnBBcUdQMGhzVGVNSGpCcDRBVnhvZ053ZWdpdzFRNWJvVnZDbGp4Q2lQZ2JRRjFQazlDSDA2NHU0aTVjMjhFbDg0Mm9hUWNYanhCMW8wZkhJZldtZHVEcU9PU0tYc3JUV1pmTWZ6QjQvb3U1YzIzeWdna2YydW5saEhrSU41aFMvaFV6bXpCTXl0Rk9tUkVEYk4zeUFvZjVIOGJYRTlPMVkwWVBNc1owUFdCUkRmR0ErYkJscFVWR0R5d210czJObmNTTUhUaGVZTWVNR3dLTGdSTS9ZU0FGdW5iR3VQcldab0tRc1JDU21JTDVaYWZNS0VsMDA0VXZ3OFMxTi9sNkVsZFBHTjJ5WXNaTFR2T0I0eXcrS3lZVm4vMmIyWVVwc0RDbDZ3Q0VPd2FFNWhvdUI4OUxCK2gzWXlHUm5yak1mYWZXM2YvY2Q1alBETTJZbWZmTTcvZWtWT1Y5NTRTNTcyeHMzY0svMHNoQ1QvOWd2bFE2L1o4ejJDMml2ZmhBaDdpVFl4K2VyYmZmZlRKbjYrMVprZ2IyMFVtMWRwYURmNVFtTG9NN08yRTJJU0Q0UnhpRC9lZ2JtMkRZd294bkc2NXRSamROTzQ1UFcrYWxwNG43RlNDQ241MzkrNnZnQTMvakdlTGZjV3FGYmNPZ0ljcUtvOTlodEFOanhIRjRGbnFXK1VOR2dNREMyK2w3ZGY5aWpsbGNHMVRsbHVneFhIaTQ4ZlpJSEp5dUwyS3NpUlI4RktSeFltK2tFTmpQeTV5ZkxWYzJLYkR4U0c4WVBmS0VUWmhHOFNXRVpJdTZkTi81QXcrWXo0VnFDWmtEZWJ1MU53WjhBN3c0T1dGMmtBMy8wVFpDYTNjbC96cGhTRTFqSGN1NitGWGQ2MUVVdDNSdjJSRUlNOTkrYlhjYjIzTDF4QXlqVS96cjFBdGJZVkZPLzc1emN0L0JvZ1FMa3B5Rm50eWpNc0NOaHpuYlFYK1VlN1ZzaXlYaDRmZUlnNkczajdzRWJzTDJUeHN2eVhmZkEzdDRIRitQNnRCMTdPU0VvYm84Z2JzYS9vTzM0d21ETnk3NjZyK1lqd0hJeUJQbUlZU0NNR2JzT0R3bDFhbUpITllUS0l5WnNpdzJZK29CWXdJYmFvTVIwUXhoaXhoNHBzMTRNV041TWVyZ3RMa2creW14TjRFTzNoRHAzNDVnOGpJSk41QSs4Mi9JMDY5ZThrL21RcHdYUUJYcGI4aU1RbUJMOXNNbDh6bkh6SkcxblRDTmhaM1VGL0hsUG9oVDQ5RTJFNGlRei9lb1JQaDk1L0srVTdNRjRMNkEzNkozbGNycHhTdHNrcEgzaUNQZWQ3NzhKT1M5VEhiOG5leVZRM0xsL3o0K2l0Z0EzdW8xRHZBVGllZkZXLzV2UlVOZnd3NysvbnlBVmxwYlVFcVVucmpWcjFWdzg4TGdsTENmN1RuTXhwRnRvamYwNkpmTTd3ZHM3TG8wZk5YNm9LMjlzWU9XdFJXTmppN3VqclI2eHU5Z2hodTdqV1FKVHFnMVIvcEc5KzNFM3VSMCs0YjVqSHZEcXVzSnM3SC9TcjJOYlYweXlGMVphN1VPd2wyQXI1V0lUeGdVWm9WajNYZnFEYkZweUdPRmhHcjUrVXV6YmZYQ2pyTGYzLytvdDZSMDFyWldlWGRKNGdWT2pKOHlwRjMrRjhPWW9SK0ZnUjBrbDB3T09QeS9Bb1ZVWThTOU1NcnVPOTNUL21rWGM0RDhmOFJIQ3Q4ZWRKSld2ekRESUxCTnVGOHJ3M3hOVi9WTFdPQ256VnRZR3NQVDk2MjBNTGY4ZjdVck5XQkwvS2cyQ2NUMUU4L1VXOVlFRFZiNFlTbGNxaDh6eU5sd1pCSk1qVG91YzFLZ09ScTFPblI3Q0NaSitEeE1reWhOU21JbnhKa203aFVTVkRld3o2dXR2WkdnUURNOVlGdDVkeFhoMHBUVjFGN0Y3ZkdPSFZXN3psOCt4bUh3Q2NIaVh4QTNTUnFmbW1GZ2VZanovLzUvZnYxL1RwTXNzdCsvdis4VUUxbWthQXM5cE9DKzg5c2Y1S3QvSFYzSVRJK1RxODBtM1B4ZDFqRFdFVVRoL0gwN2puWEhyaTJncEl0eVVPeHQvWjVJdVQ0NHlnL0d6K0hsZlNkVS9aQ1ZmUlhXb0xieG8zR0dsZitmampFNDdBL0UxemV1Nmxsc1FkWDhSKzZ1cVhMM1VmekEvK1N0MWJhcTc0U2s3NytnVitMb2UrK2x4b0ord2tacXJ1aEhZZWRIN3g5c3lYMVBmSHdxd29NL0VBRjQydDhKNk44ODR3TlFobVl6VWM1UW1rT2hQbTdzS0l5OUpOeGtsRWFaYmdCVTdZNmxTZERhWTU0bVFOL1JSNzgvcE5sVDEvWVZuK2Z2aW0rMjUrUUJTalhORGJVaWdzc3dueisvWWM3K3pXQmppVW5zcDRSeFFqdG1FbmNUcG83TC9KV0dzSDBTVHVNd1lJQ3RiKzJZaVVPL2NPTWlpT2dtTk5hWU5MQmpVNDlzNjRUWnVaN3BNcXZSell6WjJNaVFQMlgrZmZibEN6MnVaVDk0Z2MzY1U5YzB4dmNkNWczVkNyWGI2SUZqTTcrczdleUUrUVd0aExsOHp6aDJ3cHptQm1lamsvL0EzbEY2Z3VXWkNWTWQySHRnWEQzRzFnanp5MmxFZnF6dGpQbnk1Zk5udk9qODcwdW1mSUlILy9MbEJENnpBNnZXTDN6eTVzc1hwdkd3MnV3WE11RGxleWJhZUVIQ25KWUc3Mmx1RjU0V2R0NXAzWUJpN2p0bjk1MUtwMHdTcm5RZnRQWkVOY1RVUmEySWJvOWZVcTFwTS9yQU4zUVQ2c3VLWFgzZzAwb2I2dHVhblkyKzloNllJS3pEcWRLTStmTGw5ejlha1lLcDUvaW41VzdMK1ZJNTVaekVUdUdMU3R1S0srUEFCK2h0N1N2YUw0ZHdSN1psZzRnUjZkNTM4Zzd2T3hXQ3gxUjAzeW5vNmNzUnVxTjhFb2NnU2pWNURUU3JuLzFjU0RhczdzK001VG5NZlNlT2JQTyt3OXdYZDBtalA0cW4xZS9teUlHSXJISG1sT0ljOXgzeUMvRVRQS2VmalVua25naXQwZGNQOU9zeGlGRHQwSmVudjcyY3NQNTJEa1k3RHYveEwzNkZmNUhBN1IvMzR2OVY3a1VjS1ZnazRjYSt3YnB1bS9MZEVtWkhvU3BhN1Y2VVBYMk43cTFiMlJHN2hwb21idnEvTzhsV0l5WWZINC94amRDOHFuVDIvUUZhbmV3M3dmVDdUWlVDNnovRzFqL0cxai9HMWovRzFqL0cxai9HMWovRzFxdU5MWExmdzQ4MXRiNlBtUlUvWjJmUnVjVUhXcjdNMkRsbXZyelc0amhndXJ5Mm05ZWJMUzgxV2w1a3Nod3hXSjR6VjU0eFZsNWhxbFNQL0YweTkwZk8vTkdEYkd3NENMVkduSU80Q1VPY0VSWm5lYnFoNVNWRjRpSDZZYWFHa2JraHNORmZuZ1Zoa0dSRkVpRG0zc0JHZUNHNWNUakpqWUp2SEJZbnVJcG53TXNUcWpmMkNiU28vemhzZVJYTC9wN1JHdW9VNGc4TjJGQTQreTR4bSs4eDcyZURZOWlHK1VISk5JdDY1ejhZQTQzRmZDZE1mTTkxSE1FSTRRYzdmUk40Z1hQQ3ZGeEc1U21qdVl3U2d6alJBOU0rcWN5dzBHTW9XWDFLK01yOWZkSHgvVDNzbXN6aVg0Z3BPV0ZTdDltUUJWSG85cGZ2ait2ODVUZG4vMllXYXk5aXZHQ3JBNCtjWkx4azlJQ3hJYUlZMTk3WTVQQmduSVFSWTIvdFRVYkVJbTI3b2ZHSnRJVERWK3dyUExtMUYwVzIxZnF5cVQ4bU5lc0J0bUtZWDVDT0NGZlhyalhpVmtTTC9YVmpPL2JUalo2WUxuUGYrWDkvMTkvc3UyK0dmL3o2K3h2eTY5LzVvOS8renk5UXI0RmQvVmJyaTJGKytSTU9HTnRKdVFROGpmdE80dG9JWUl3WG94RjE1c044d1FBb0k1aGZRYml6TjZZZTJ3eXdFN2ltRTZpRmVnaytDdWhta1dzSDhRazY2eGttOFcrVTZZWkh0a0ZzdzZVNENmTXJzSU44ZW0vN1h6dERFQVlPT3JlaUI3Q1gwa0kvT0xUOUYrbW9vS3pUbXN6KzJybWdNemJoQXo1RWc3b2taN1NwUk9nRGszTDF1REdycHB6OTJvbmxQVEZlZ0dmVVBvOGp2ZWVVaTN2LzFiRVQvSCtucGJwZGRVTkE1YnBpOXJhMHFFMkJNc0RxUmgyMTQxdzlMaEgxc20wWEhBSmd2cWRjUGI2MnM0cWRrcXNoZDU1dng0bnVSL2Vkbzd1b01pMEtQbFNYYUF2RkxYQW9VVjVWeVg1RHl2WXJ3RlEvbVY1S0YrcDBPbnhZc1M1S3oxd1p6Q0hVOUNZL3JJaWFvUyt3QndhNXlBcWFhK1hBNkhRNk1vZVljQmZFYUZkUXg4TDFoUEVTcUtJQmIydkhqRTdZNzc5aUJ1aHg5WlI2d05oUEVmQk1MeUhhWUg1S25Eci9UWTZXNjFZWUpUWStmMTduNU1TM2xuTmJQWW9nN0g1ZDIxbGNFUGh2TCtBS3lCaDh2YUJ2VmJnT0lLSjB3OVg4QjIyK2czTEdOUnVsNlFxRXZLOW9YZFcwbWZ2T3gwM2s2a0hGM2RZOHhJSjlhMjJLUXQ1ZmNheUY5SGZBVVZNWXFqV3pya0pnMU1ySWUzcHlWU3VxOWNOcW14b2tEd0w2bTFCOFFKTTdqT3A4N0RmcjdiZmkrVFg0SWpaOVRCSGxHWnpOa1dIT3FObCtLMm45bmNuSXR6ZU96ZnhLUEV5SnZuSHNaRTRKY2FLMkhDU3ovK1JEMSttdHhEQlUydW0vaXhOZW55bDNDVnNFcWd1MnFuaUpHNllKT2lyckJZN3N4UjQrMm5SeW9HSk1BTFhidkpaR3pEeDRnUTY4dmIycEJpbndWNWZNNTBhL2w0enJXWllkUEN1YXovN05qRXJDWGRqQU51SDRPekpoSFpjWVlSNTBEMkJwNEJVV1JCd1dBb0JxWDdwQ0hUdUJ5aWhUNURMVWxYVGtuSWRjdmNMTm1mOHdqNkVYTU1qYjBQQnIxbVRDQ2ZOTDFVOS8rYjdzaVA0R3EydFFZYWhLL1Y4YVd2c3ZjUTZFWEZHNTd5QWd6SEpWQUpQWUlRVWdwN01HT1ZGVHg2ZTE0VnhMd1lYY0ljZVoyWFAreUpLZDFlMjlGMm9RRktmQVBuakVJTkJrN3p0MkhDSmVjR3JIWWNQMy9ob2Voc29hSWRmVkpyVnBKMVZKa1BZdXB5dy9qUk1VU3d0Q0VyWmhFa2g0TlNVZEt5ZUdEVTBMMUNJT2ZUc01iS1FrVjNmTjg2ejE4MmNjK0hwZzdqc053WEQyMy9IWmY4ZHYxdHVUbGxlLzkvNkl6Lzc3OS80ZnNBSGtPUWY1OGt2Tm1ZSjhvYTFHTlk5RDVsY2FPK2pFRzFKM3ErNTNZcTdEdWRRaldqVWtWcGh5M29Oa1AxeldZOEZWZXNFVEtLZnJ4U0g4Y0t4N0lFWFFSRmdPY2tkcHpiOU5lMm1JMTVMT29jR1pPZ2MxSytwNEJ4WG9hKytCc0p1Mmoyc0J0OGIzNDAzbzF4SlVRblRVZHV6WndDck83MUpxL0FuVFZvK0w5cnFjZW9udHh5ZE4zb3NuV3pDaEwvU0VhYkZkMjVYTlZWR0JyMjlla1I1RjhWbTVyQTlGMTk5bFNSVkR0bklNcm1LTXRxSTFWeGVxeE4wV0Rxc0x3ZGYrWFQ0dEVnUEt6Vlh6RHZtMmI5Z2I1SCtDc3JuMm1raUJUUWpzb3NWOUo5d0YyQVZ5MzdFdEx3bko3NjFuNzlwY0kwek9GSDZGT0JGakpLWWl1TTkvYXp4Q1p1MHZlTVRmQ0k4bzV2Z2U2aEdtbnBSUGZvMDhjMTM5aUxudnBIRStQUWVWT2tEU0dTZHVNUDlCeVhFNmRoRFUrRXE3Q1Z3WThzV29WUTdkREdvUVlGOGlOWVJJQjFkSEtnYnA0aVVtOTgrT0NwWVMrTnVqZ3pSVGJnOFNIV1MrTFlIRlNseXhFZ2FzY1ljYVo2aUU4Q2k0M0I4dFYxbU5lR0VZM1hmdUdvRXFwc0ZRRGdSVFhqUGxRK3k1RUxkTk52YmxQdWljZExaNUtjNGVWVzBURjB0RksreDgrZjhDQUFELy8vclpUY3pWN0FBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:35:47Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798760148"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 5C4U3FTCCX5EFXMUBQRBNAKPUDGOIVQLYYM5KEGV3LTTU6FI46RA
    zaentrum.io/values-checksum: 74aa482c89aa4ad7eed1d0651c66f8de
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "863"
  uid: f94ca818-9060-4a05-a139-c9ad4675a275
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt6OVdZK2pTdll2REgrVlV0NGM2ZFVlQUtlcnl5WDFoU0dUS1cxbkdhZVpUaDhkRWVBQzBvRHBCQS80ci83dXIySkZNQnFjenFycXZjL0ZvOVpXVjlvNGlHSEZtdGR2L2M5ZDRzU2J1NjkzWjJkejk5dGRtSHpmM1gzOW43dnY0VnVXLzE5dmswYTdZdVBkZmIzakdPN3o3eXozKzRoOTRVWmZSL2RmV2U0UDVwNWx4L2VUK3kvMjNXOTNrZlBCSDNpYmFKUERvL0JINXI2RmFSN3VrcnV2ZDBxUzVVNFVmWEozY1lvZnV2dnRMc3VkZkovZGZiMnJYdkhiWGJMTE4vZ2piYmZQTjUvK2ROTHd6M1QzbGp2UmI1L29QLzUwMHZTVGszalYzOWttejhQRXovNTBQRytYWkoveTNTZjh6YWN2ektmZDkwOTVzUG0wMnJ3ZFFuZno2ZXhzZm5mUzhMZFB1N2RQMlNiL0ZDYisyeWJML3Rna0RvbzIzai96dC8zbWozOGxMOEhtVXpub3A5VHhONS9DN0pPVGZ3cnlQUDM2NTU4czk0OC9tRCtZUDlpdm8vSG84M2hnR3Y5S1ZxR2ZmQW9UbUtzYmJOd3R6Q1VrKytEZ2JmbjZyK1FUbnRTbmFPZUh5YWZmZjkrL1JRTnZLWitFZ2Y2VkxIWjUrRDEwWVpUc2svTzIrYlQ3L3YyUFR5KzdUMjhiZHhNZU5wL1N0eDJLTm5IMjI2Y3MzNzF0UGptZjF0cnMwejd4Tm04d2orMm0rSlRrMzR2ZlBtV1I0Mjd4bGh3M0tOanR0akNyN1I1dDNEejY5SHVDWDV2a2IvdjRrL3UyY1hLOE5lN2JKdi9rYjVMTlcrakNwaWF0NmZ6KysvZTNYZng3Rk9hYk55ZjZKMzdMUDlmYXJGd0MzWUhXMEwvL2pzK2pOY3dmNUQwTEo5Nzg4K0lkLzBwNHg5M3UwMnJ0WHo4bHUwK3c4LzhyKytRNXVZUFBERG51ZHVOOTJxZXdNL24rTGNGTGp6L3RrbkpYdE1mVml5TDgzMi9UMWNwNDFoN2dyUER1NEc4ZGYvTy9NcnhvYjVQa29STmxQN0F4aU02U2Jza21PZnorUFl3Mi94U1YyZVA3K3dIcm9Rdjk0MjJUN3JJdzM3MFYvOHhHWHpHVlpGLy8vRk4rWHIzOHlhK0ZwOGVYZnlWMy8vbnR6ZzJjdHh4ZjkzaVRPM2dqOEw5Yi9PQ3dlY3ZJbmNUMHhWemNWRXorUUdxN0pIL2JSZEhtTFlOOW1YNVRQbVdidDhQbTdlNjNPeWNOOVdxY0F3ZWZwUFVuM3Vhd2llNSt1OE83VlgvNnJ6M0RqRGIvWlAvZ0puOHd2ek40dXRITzNkNTlUZlpSOU50ZHZvblR5SUg3Lzcrck9WY2Yvcmw0Zm5sYy9aR2ZjanhqV05qZFpwVGxpaFRGaWpBMkxPUEUydVo4YjVsOE9vdjF2V1dvbVcwcy9abkpUb1FrLzhkc3hhZDJ5Ty9SYU9rL1NaT2krUnZIR0NkdXJKL2RZaHloV0F5UnBHOWIzOHNhNDRycXdUTzFxREYycWdqczVQc3lYYUdSenRpcjZRSGVQZUlQYnFJRlNEajY5YjhuZ1N0UGZjc1lieFZoY2tRamxiR000OEhsZE1hVG9yMDltaDhzUTlzaWJueFdaTzJneVBoM1MvLzVZZW9qenZJOUtZZ1VjUkc1aVoxYTNOcmZ4R0kwTThTanN6cjZhS1Q0ZUJ3RnhsRWpkelRmMjhZNHNPSlRaRCt3akp2bzBjeFAvN0VwK0pGamFydk9YaDNkWXJ4RkhCczR4cjMvM1dSNUpDOE9pa3pXcWtoaWhnVCtZSWZUZjgrUy9CK0tnSjloWUQ1dXZNNFUyVXM5eVNmemV3d083bWpwTzVJZTJKSmVLTEsrdDdnZ1FMRVgyY0w5MDJhVStUYXNIL1lNenllMXcrbHVGdGtCa3ZVSXo4TTIvZGJaZlRmWlIxVHdqQ090ZlpjVGMzdkZ4M2k5ZUt6RzcxSjN0R0J0VThGejIrT3pWaVI5Ynd2VC9MdkpkTis3Sm1OVisrNjdrcGpZS3o1MUN6N3dCQjdtaGVKRjVobGFwQWpxWjh0WTd6MVR6WlJ3dWxka2R0STQwN050YWd6UVRqRUpiRWs3b0dUK3RPYWlCSVY4aWtJK1FQSFN0N2dnc3JpTTdKRVU3ZDJSRmlEcEZIaFNkRUN2dXlkRjRQRTdmQ1JORW53R3N4WEx1dkVSMXVnWTQxY2s2MXQ3TlEzaHpCTzlRSUxpejBKKzhuMjU4eFU1RGV3Vi8rcEkrcXR6eEh2SytJNWgrVStOTTdZbC9mNXAxYUJybVowSTJ5aFdwUEZCa2NRdE1xSzlJaTBDRlBKbngvRDJlSTR6Z1dkZFRHZkdoSFZEL3MwejFNamlKbnM3anBKbm43ekg0eUxHRWFaN1BSWXp6OURQczFpTE5zSTRzQ1UyUlZzOXQ0d29nM2VGVTZCWFJkYlArSXp3UGJQTlplNUs0dGtkZVFjM1hwTHp4R3RhVGZPWm9hVnVyTDk2d2pSSElUNlA2WFlXcVJHUzlNRGwxdnVYV014dGMzRzBqRVVFNDVPN0hTR1ovdDE1SDc1WHlxTytXSzZqdVNJd3VSdFBNbnNGNDlaelR4YXB6WTFWRk5MNVIrb0JTV3YvdThCdmJjTU9QT1BFRUZyUTk1NnNzbWpGa3VkQ29EbDhabHZIVkNOcnRQUm54ajJsenh2bUhHTWFCeHJOQ2MzeTlHNHdoR2JsRnU4Q2VtclFmZUJLMi9xdUM5TWRpaWVNSXZpTk14a2ZQQ21LSFdOQjZDMlpwN05rRVZrak5mSWV4d0V5MWltaGg0dm5mTXRVSTBXYXhIWjQ3K3ZTRjN4dXI3WVJjZmFLUDdyeEJOTlM3aFpIM3gxcEJ6ZGUrOWFLMTlmYm8rOForQjRybE43emFMUGk5NTVrajJjQ2YwYVMrT29VL01FTitaRnRxRHZFVGQ2ZS9aMnZTRGxyNFRPWGpqZnRueUl0Q3RzUUdYdkZuMjFqVWRqbTByYzVmVytiYW1vVmNKOXl2QmVPZ2ZtbHlEakdaTzhXbUxic0FuRk1qcVNJc1UwMVFBOHN6TzJicnE5ZXB0VjlTbEd5WUN6amxDa0N1MWRrelBmR0s5czRSWmE1aUdaYnZHLzYyWlhFVjN0RmFkWmNSSjZBWll1VzJuSDBhcGxhaW5sNVo2OG5oRzlmN0hYditlTjdUT1JGZlpmUmlJL2NXR1RRU0hubjNNV3RMVTMyeTFoOGRVYjYwUzIyZXpmV2oyaTBTRDFwVW14V1c2QzcrbnMrd0dlSU9EdCt4akt5NEFrL0M3MnpJbW1CSnozNmpqbjNMZnc4aDNtSWZweUYvQnJ6WnM5VTk0cXM3V3lEOFJGM255bnlna0VqTlZKRVZWeXptcnBrSjh1bHZualJtY2xLRXdnTkEyMlE1d0tiV3lkdXdiKzZzYjYxalRIakdHTG1ub0V2RXI0ejBtNDhCeGdqOEFoL3gvOW1GTW1MVUt3WGpqRUhtbXJ5UlNwdkJjdFl2SGttZjM1YWpTa3RhYytXd1VhS2ZQUnRTWTh0VTg4OGdmSmZRdzBzTG1kZGVSNENIUXBNYmlmcUFhM1lDQ1ZXYnNkUlpyK3cwbXA5RWlzK1ZQSDhHMmtiOHlpUTU5MHpIQmUyeVI5Y0xzTDdOdjVtenMvUGNjQjRNbjkrRHI4Y1ZvK1RGMTJZQ1BwNk1kUDBaWWVtZHYrOCs4OXZQVXJWLzhYMjJDN1pKUGtmZVJxMU5LdkRrNS95aXJRNElKTS9vRmpmZTRKM3JyVVFuYmU0eGNFenhzeE00Qjl0azgvUUtNcHQ4dmZEY3NXLzJxWmEzVURibkdlS3JCV2V1V0N3ZG9PazZIV3pJdFN3bGliYkYyT3lkMHp0NEliM1QwdFRUVHdENzZoMmZnNzVBbkVUUE9ZcjR0Z2o0c1lSU3JBR0Z6RnV3Yi9aNXRiSFVwTlFWTWtadDVraU5hbmo2R1BwNVVsaWlxbGhKbUJxOTg0emdRZE56QzN1bjU3Q1NjMTVKVDEyakhFbC9TMXVrcnZTQk44NFJna3JyU0pYQkhLcXo2K01QOE5VTUZwV043RG0zTk10R25sNzVXRTN3ZFRvQ2RNdDRTemoxbm9hWSs2Qit2RHpNbDg0K0oxa0hqbldRRnB6YWJ3RGE1N2tIZnFwTzdZU1kwMVJhYjdqN0JxbkZOOFVQSGZDWlRRc1Rmd25hWHdvNXpoTCtJTTcwb2htYkJ4QkMzcGExUnhLbGJUQ3d0b0RmaS9aQzZwOWs4L1huUDZLdVBIV0xmZ3ZpcVJGZGl5eVNGNzZUN0lXdWZFNGNKT3RQMytaK292WHFhL0tpeE53WmN5WkJNeUJXM3VDdGRpekowdy9mMXZ4bUhQdkxWTWRLMExBSURZS2tISDBWZEJVeC9TNXJhK0VTcm1Xblcyd1IwL2VkcDRaRjU1eHdyU1N0czdxVW1yZ2R3S2RxaExleCttT2puUEI3Uzg1U0QydUs2c0hLOWJQNUZ6cjlTdHdnNmVoSXFnZ1ZXMXpIcFpuQVpZTFBqdmRqdHhra1NMdS9yTWlXeWNoemxNVUx6LzMzVVVoWmlOUEVyZVdxUVZFc29MaytVeTRKNlV0cWlXaEJ1ZDVKcHJXSG5VMWxaREpaOHMwY0tYSXNFMzFqUGZrT2VRRFYrYlBzMUZqTG85YTVFcW53d2J1N2ZJSkdUcGpHU0E1UGxmdmV0a0I5MVBKbk9COEZZR0hPYmtqUHJDNGNwN2o1bWZsYzVsbHFCR1M1ekNlZ3Urd1BOMDdJejNFOUdDYkdsZ0NxSmpBYitsNnR2QmVRck5uVjlKZllVOWtGYzhWbi9HNWVtN2s3V2RKL1htbFNWWVdabjFuNkh6T25xd0ducVFubXhjc3JhYStJbXRqVjFwL1ZrUVZwTDZGTFNoaDdxOVpjZTZVMXBRMEdia0Y1cWVuc1lMdjhZb2Z1VEhXUmhROFpsdnpDNmRZa21XMmdTV2xVcTQ3dDB6dDFYazhCVmFzVTBtSlA1LzYySnFieGFCSkZTaldHV0xaZmpsYzJYc0czdzBraVl4ZHJrSHEwQStNM2QzN0gzMGYrVjIxcDJDRkU3N2h5bXJxeFNKanJ4ZThJbWdIajd2ZjR6dG9HYWVEWFV5M1dPdkcxaVc5ZTBmRWFUd0M3YmE4cDlRaUl2TU5XdDgxOXFqY1kycTlWSHpPZmhUMytPNlhkN25jLzlhY1plMWdHR0tPQkd3SkhuMFVSOWk2Mm52QzlMNzMrVnI2VnA5aitwNnRTa3U4WisyZGNZajFtSjg5Z3psWTNDTzVIL0ppWjcwbzdDSlpzR2hGNXVLYStxR216ZlphbS9UVVhnK3gzbFZwTWtMaEdQT3hBRnVoMStkQXorUk16dGZsZ21EK3V1YmNrWjZEZDBEZ1Q1NHhZY2lkdTFoM1pmRU1uVWQ1enAxbmlJVTd3dXVkRVA3OThHdmUzM2RPN29pUHJBYk51SnhlZUhIMGFxL0ZWNHVic0NnaC9QMlN4K3hhYThJYVBKRVpyZSt3L01vZFkweTAvNjFYWUY2N2xyQ1dPdGxXTXBQdUwxaXZncloxWXpGRjRiU1lDNWZ2dVRoZnN0WUxMNFlyd2ZpbDV5TlVoREhvVmgxYTVuckdhdEdyWmRoWVAwcXhURzN1WmVOelNxZmFZWlVzRG9oNlRqcGpEcHdGNWd2aTNoYW9UaU1FQ1piaFJBOGlmQUVzR1FuTDNYbXFQRHltN2JHMWd5dE5Nc1I1NC9XSXgxYmlkc2xOc0FZT09vblg0V0d6RmMrZ0VkWkhKOGxtblVlYmw1M2ZJMU4yYUxSZzRKeWJOQ1ZNZldTSTkyc3VqN3p6enA5M3Z2TzRJRUtSdm5leExtRXVZc2NRUXdUeVlZSHBlWXYxajZVeEhudWNPRzdPcWN2alY1dyt4dlJnalBpRExiQTF6MTZ4Tzh0YzdNenVuQ1F4dEkzVEMxaEsyRHAvYmZLL2F0Nk14UVh6UHI3K2EvaDdsL2RoL1gzTTREUEFla1F0Vy9CL1RFcy9tTVdMQTBxMEFPdmdidGk1eDhMVWR3d1dXNDJFeHFSb2IzRW4xcGJXdnBKZzYzMmNJa05NN0pWUzZ1UWRYb0psbkZqWW81NDFFN3FzZE1wWkRNOWhuckozakRGWXA4ckRZOUhsajgwN1YzcVlMKzk5OVYrT0xUeUxFMThkYVozYlVsUjhXMDA0eTFRTzlMTUR0aG9IeHUvaG4xZnZEcGxMVTdmdStlMk1lREIybnFrUlBjalFJaVNKNDI4dit2bUg1MEYxMk1IM0dlUSt6ckM4TmZTRFp5NG5oSjZvVFNHekUvZlkzYnRoZWRZNWcxSmZ4N29DMkVLV2lXM0dJSENMamcwbEJKbURiVkpCeGZQRmV2akJsZlRDQWx0VVNaK3VuaUVlUjJTK21hQmJFOTVJUDdzeXY1djJEdlNDV0UvdzNOd2tlaW05WE1QbnAwWTJGMkdkZER3ekZnY1UyNmw5Wmc2MnFiM09SdmhlVEFyYjhGTE1CemVyTDN0Ym1ydzZuRjZVWGwwSDgybi9oL2E3SlJ2c1dNZDhaZW5Hay92TmFneWU3UDQ1ZzZmOTZNWVJsam5oYk1YR2VLNk93QjdodHk5TWVGV2UvNXI1N1JITEYyZ1VqSHQvTHpERUN4OVBzT3dOWjhUei9xVzJ5NVY4WnRpUkp5MTJNMk44bUpsa3JHL1kxdjc1ZWFkMk9LUVBOYytkK0ZSbUp2V3B2TFRPbk5xNmt5UGlUcWsxMnU0M1dIK2QvdEI4Q3NzWUovWUsrUGdydmsvMGZrVWJXU3VzTmVHVlZKZHNmWGJsL09rZWRmU0RXKzRMMWxWNjVOcHN4WmYyMy9LRjBiNi9iTVdGcGkrV3kvVkM3Sk54SHZIWFNHNDh5Wjh2NkovOFo4ZFJoQ1J0WlJ0V3I1d2s4N0ZUMnpodDE5am1lTmo1RGZ1M1pWTmZPMnRxaXhTT2FXTzc4bUU1eEh0S20xNWN2THlJa3dkTlY5Y21vNm5ydnZsVG45aHpPRzNTeGF2MWMzZXA4cm8vdnpJbEhaRDdLNUk3TUlzWGhZM2xTS0tsbG5FNnIwdVA3UHYwVmZKakZ1dmRSTGRXZkNYaEEzZTBHS0dSdWxYQzkvWWw1VFY5c2x4dko1YWhUekNkc2E3TVIyNDRRR2MzMGtIcFZjYjYyRHJXWTZ6L04vV1cwZ1pUWmVyMXgvclA2dWc3bkQ0dS9TdjQvVC9JRDY3TERXckx0WDE1RjdvUjJQVldMSjd0dGI3M3drcEhTcSs4dDYzN2tBandnT3pxc1hkN2JEelFNV0w5M3BQVlFEUEczSlYzMTdvWTVydlNPRVd4Qmo3TitZdnk0WG00MHFUdzVFRzlqOUxmZEF2UENVZXMyN0xJVURIZGZQNjJtdTdwNzRmNFdjdnZSTWJvcFZNZmZPcWxmaHRCcEwveXoza0dHOUpJOW9mVzlxN2VKUzhZeTFRWnorU1g0R2Q4MmZsS3dRY2t1aU9HbHJtSUZJbE43WkZLN05LUWY3WEFyeTYrMmFzcGk3OURDZGdBRi9PQzdJaEhML0llTHZteEl2Qkh5OVIybVA4NGtoNGdXZHR0ZXZrVTNRY0ovS0VYNDdnOTl2SDhVbCtKTFNQS1BGT05kQ2tvYkhPeFE5eHAreHhPVDg4UG5UR3Z5cFpUNnNYNjNqWVg1elg0YmRlWE5BUHo1R1hiWFBiS0JKZktnUmtYUkpaeFloeTVmMi9RU0dVcW1pbDl4TDMzb2RTVE5hd0xIbENzblovREtkZXhHOEhlQmJvYUxjcHovdUh6Y21NOXNPVm9ZSDJUb3ZUQnFESmZJRTZOMmo2NGFqekdNZGdJalhTbWVYYUx6dG01c1g1R0k2eVA2dFFueS9pZU5MRXRnODBhZG4vMVRNZG5jWnFIZzNlaXl3T2JkaWplUzlhTkkyYXpVbnA0ekxUbkh0a0hKT3U1dldiQjM5NzJMVjdjeFk3UGVKQm4xTHA1TDc4Zzd5cDFpOW5JRHR4d2tqbUdjdDFXbFBHZEpwa2VYbWtURHVpNXBSeWpObWdmWGVSb3BPODlrUTg4eWYrc0NEOXZzemJXenlCemVzczdlNSs3c0p1dStGTXJ2WjZqdW9LMENHYVg3NGs4YVE1cm1uSHdQZHlyRjI2Y2JWNTJQdGJKN1IrVWdkUW5pUFdsK3N6MWhyN1FwOWZJK1NXZHJGaE14N0ZqdU5rRmZYQTZZeFdUejVheFB0UTI1RFpUWkRXeURPMGJpazlZSDRITXNKK3hUWWdjWDJENWtTSE9IZFR6RzdSRi9mbEhIeG5nUjEyV3ZLYWxtMUkvOUMvZjl5cisvQTVOME9ldTBzV29ldVlYMDhabEpzNTcrM29aczd5NnY1ZFpLaisxQnA1RDNJbEZodDcyNlRYb3hCMkpHY1MvT3Z0K0MvL0RjdC9sb3JPSCtieFk4dDVGWmhsUmo1N092eUpKVE5HNlBFZThYaGJyUTNuakh2VEVSMDVuKzEzZjNUczhVdEp6VjliR21oUVZQZk02TzJZYXZVaFI3cGpMejhxREtEczN4VVlhTm8yczVXN0hiaWR4N2VqUk1SV3NQL2JFbjI3amlZMXp1TEFMUy8vUWl5RWVlOWJWSDJ0ZHNlMXgzb245RUxxL0hvTnF6WkUrMDlGOUtELzBGcFk1N2RIWCt1UGdNNlBpWDdmSHpjaStVdC9LTUoxUTM4M1RoZTRmMjZuTnNJSGJvMzhOK05ienk3RnVqZTI5eTA5cUdydDh0bXRERURuVk0rL1NObjdwc1lkbnZmWTZmM0JsNEQ4QmVxQThaelY5VmFSSEh4blIyZVdpdlYzd2xkL1RNZWMreVdCVEdkdFlac1RQemVmQXowRy80YytlTkRsQ0p0cUtQOXVteXBHWStrZjM2MWJaWEo5emc3Zms1WDNwMEdicEwrbXhQVnNaZ2pSdUpySm9wRVdYdGpZL2tCazY2RHZLWnl2bUNldDllZ3g4OUlCZWQ3NzMrdmprNFAxOTJQbkx4djIrTlhjRTM1bWI4MGZpT2dmRTRoNzNWbVh2Vkw2L2dibjNac0dXL3FmbTNmdnZySkg2VlFmV3VaM0ZuZXpEWlZxUFdlVzNqY2ZZZnVtc2R6K2NBVnp6YTFUbXcyRWJwK2hrYi9mbjVPU0lHME4ycDJPTWsxbTh3THJmd1Myd3ZjTWNtdnZSeXJmejA5dzJ0Y0NXUk1ZQ1czR0FweS9MdmFKcnJtSjEzWDNBejFXNUtmQ01KMDJlWEc2eUgxaGJtVnNDKzFESDN2R2Q2Y1F2SlRid3BNWHVoY1EzRy9yR1IzT0J5Qm5aajJ6a3lXcHFqUllpaXJVajRscng0YnoyU1pUUDFmelFrYkFlcFZieFU5QVpqYld2RlB5YmJVQkdMVlF0a0N6VCs4UXRXbmxPMXpPKy9YOE9aV3Q2bTFOUG5tYklRMVdEVitVZTZudFNnVkZtdFIrcDc0M01xY3BxbGVlK0p3V0JSeiszRXZ5N1UyUUxrT0hOT1lZV3VTRy90dzE5NnhiMy9yVWNTWmVMRXJTTjlwMzhTS2dvV0JuMzRDZTJKVDF5SHhjSFY5NDJzOWlyWjlyM3dPOVVGalF6M1JzNWlPSVhHQnN5Wmh2dlU1TEZLMlJMRjRyL0JESjNFWGpDZEllazZPd0owOUNWMVFOazY2NFVYNGxwdFVJNERlMlJldkJNL296L2pUZzdSbEswdC9WSllIR0x5QjNOdzZmVmRLZFcrem8rVzl6a2FKdnpkcVdBZEVwZDhLbENObnpxMHJncjNaUHZKQWR3QWJtZzFiNEphb0c0VTdUa1RvRmpNS0VpK05WMzRLT1Y5QWZRYlZmdFhFb2w5Z29FMmNGS0s0L1JKSG1MWnl3NzYvbE9Rd3ZHWjg4YVpDMHIvbE85Wi92MmQ5MzNSTnVacVIwY1R0OHI0WGF3YXFIaHMrazUxOHAyZUtKMCsyaWJQbVIvVTkyTmRXTml3OHhDWGdYNk5CZVJXMVlqaUkwWWdEUUpuVmgvOWVSNXBrREZrcmF6ektWdlFUV011TGU1dFk5aVBiTGx1WTlpcUY0NGU1SlllTUoxT3JZbC9iNlVGeVV0TytiaTdCbDZRZm40UlY1TitUMnBFR3JuWXBIcUNERWhmamllMlpnODVrZVEyZTdHNDhpVFNJeTlxcTRKK1g4NHh2Z0J5WGkrOEU1U3dTWHdyMjZzS1pZeDNnSk5ubmRsWHRaRVNMeklJcFZFTzAvV2pzL2hOSHgrWGJPTEZ5dUVzWTFUaGtaZVpEOWkyZUNsS0psL1ZzVDhuVXFuNWpwWUQ0OVRWblpWUHE5SDhHTkhLRm5tYTA1LzlVdzE5ZVJ0dnBZbW1XTXN4czhoSDd2QWM5a0F4ZmorYUFkOGxpbzNQcUI0VFhVazNwcXQ2M0YwT1RyYUsvWWIxUTNQVUkwd1d1d2R3NDRGL0l5a1kzbFZrSnpMN25yOVVJanRBbkZqQnZOU0l0KzExSDF0KzBUd0djTjZXdWM2M2VHMXJ5V3hjTGwxWCt5RWRlTmpxQWozNmROcURQbEFsM2wzUElsN1ZybVV3YUhXNmNxWWNUQzQ1MCtyYWZoT2RkbkJrU1lRRDJ2SGw5T0RaZXFNODBCeVJGMHVUOTFIOFloNUhKWUphMjVSMklhK0wya0pQMk9QMUFBbDJoclRJK1FXY1NMclNRR1d5WitwWCtDN3hVMjI5dXFJNzA2TTc0OGpUaGpFNVJHV0owcWlGK2cxVFcxVGk1OFRQc0RuN0o3TGVhU0pHNHQ3VDJBSnZjZGFCUGx6K3VRVmNWcWtSTXlUYlFaSHgxVEg1SXlpclM1TjNtd0RuL2YwNUdBN1Y0TDVyR3hUWkcyc1c1OTMvdnpNNTdDK2FqNkVIeEU5d3c2UUZHMVhodjJNUnBydWN2cFdpeWZGY3pnZHpWLzUzZmRsV3VwUVN3dWZPemNwN0VkTnFQWWtXVUR1cDhVc01nZXF2S2dlVVBBbTFqblJTR2NVV1kxc0tTcHNZOEhvdXFxNnhkSFhKUDIra2RjYm9HVHJJMmx5Y0NVMXNMak1wM0dndXVwRm9udXg0bVA4bXhub01OZ0dMbU5BZFlWS3hmOWpPcWZIYU50WGxhSkFUZ0sxR1NyYnB0TGpvTHB3eVp4VSt2blJNOVRNTVNxZDVZbllnTkcyMU9GN3F1Skd0cUUrSUNraXRRckRWWEVqMjFEQzNueFVxZUdUS2ZNc1pUM0VlbktUTGtrTWcxWUFpdnBxWlZhOHFzd1YyUTFYUlc1OUpieGVYVHNid1pvaVc2RFZlODE3cEROUG1BOGpxRVNiRkpmNmE3dXFFdkxVNGpIUlVhbGRmV1BWVGJDSjBzMWJkcUhMNVVUbVJ2dHFiWEdVVzRZWGRmUXFtdU1HTXI3QWQ4UXgxY2dXcGlITmpTdnQ1Wk5uWUhwZGh1MXFaL0pNb3pLNmlvbTR4VFI4aHRvSk5jQjhVSlhJKzUrd1B0Q29XeWcvVjRTQW5JdGsrVXFvbjU5REhldE8yK29kMjhYT01sVm10aFdQcmxqVk1hUjFGWEJUNysyWHlZUS84cFB2SnVhamF1U2FPcWFQTGVRSXhNZXJhNFhmWWoxTVZsT2tMMWc3dHRPTk1BMW5oWUxsR3FhcnlnYWplNEZwTzBWeG5VOUlxNHVoNGd2OEd2VzdzRjUwZGtjNjFwTlR0MmllaFRKUW9YelRPK3M0L2FyOFRmTmVYdGJsZFBsQ04wWTBHelh5dzJJdHJQYXpyWlAxMEY4ZEg0WllmWk1PTzVYM3JqUTVlNUpYMk9iaWhJVHhzZUt6WXVsRElYVWQ1T3gzalh3TlhsNC9paTlyMXZ1MjNpNnhIT1ZnekRWVWE1WjFEMlZ0emN3Mkk4akY2ZVlZRCsxUFhXbXN0ZkxvcnR0ZytPOHYvMVpFU2pPU2ZsWWsrK0JDUGRvcEFsNGZMMzBMWXBDa2toekxDSmVMdHZhS1ZxekhlbVliK0F5OWM3c2U3ZDdIZWpIZVg1UmdIc3hrNExjeXR6UXZsMWJVeTN3R3VaQVMxcCtpR09UZ2UzWllQTW5zaXM0cmVnUGZ0cjJhN3RmVm5NYlB6Um9ib0RzRGFxTnlvSTNWR0dodTZQazJIYmRwdXArTzFCVEZXb3BpNzhVejdOZ3gvZW8rWGZKenNIZnE1MGdlWUVQbUtIbGo3NnB4THM3dThkRmZpL1pEYVJ1NEk4amo1N0M5QnJrTnhyaXE5SjJGUE8vR0hvdW83S2UwZVZGSFdOcllzM0Q2NzltbzRwL2QrM3YwNG5sSWVWelhUOFBObCttYmcvWFRrRi9DNStZQzY2dU1Iazh5ejJCTEcvQnFEUlh4dTN5NGhxcS9Ma1lLSWlReGU1ZnpEM1dNZloyN3RSNFBQZzBoV1J4dGcraEZsckY0dGMzRitjV1liTzFLUmsvM1hsMkIvR3B4K3RsbDJJTjlXVW0vc2cxeHE0L1UxSlAwYjlnMkFKclRtYWRPcmxCanZFV0crY2xMeTRkVFZoQ0RiWHgybVdzKzFKN2FxbWJPQWZVbEVkNnVuMXQ1UW5XbGNybTNYRU5IKzJ5dnJ2QVBUSU5sL1FoRnJ5Qm9HZUp5dGJyM083V3VjR2F6OW5tQ3I3dFptL1FPN1dGNmU3Rk5sWE9NUmFVM1hQT1BWdk5iWHZVRjduL0lGOWpLR3h3SHZUVmJuZlZSTzV0QlRIcEczSDBEN2FMdE03M3VLeFNQcmpCdTJkbXpPRHJNdUl2WTRGT1poMVBuY3RTK2ZjaVZxZUp1WmI3TzlINWVmOFpZcHByWXByYWt1VHhnazNiOXUwTjhBbkhhUzIzbktiVG1reUtnNkZWOTU5d3h4bTlZSDdWak1jTjZHZVJ1TlJCaDZObThvcEdlMlFKL0FJU1d4RXZ4czJpRTlTNDF4ZmR3eGVxQ3BxdlBtcTZKYTNieW91bXFzVm92UkpQbHY2Mmo1Wk5iMmZIUkE5alJac0RRbWtrV2JjWHpTenpacitQSndTdGpOdlc1VlBIVGh0NXpjQ1Y5NzNKQmFpZGw3SStQWFliNHJKN0RLYmQ0V1ovbjRmUlZrU2E1WXk1OWZONHZJejVDMFdMbkdEWlQxMkEyNHM3eUlySTRxRXRmdXZFa2RveFRWTjVmVDQ2TytOeldpYjczcENpMzE1VVA2NmtaNTJucVpxQkw2enlMcEJQVkR6U1NnMFYxNzdXc1o2alVZU2hmSUdPcGdHN1RpTlBrclhqQ2V6eW9Md1pRamFuRmpvSFA4dWlyTkllWDFvU24ySzZzNXo4TkhheDNQWXFaZytVMDFBK3JlMnhucit2YVVWcGZIQjBnMTJuZDVLV0tyeVFhbHJkRlZmc1l0bEVvcXZmVE9kZHo0eWZmeWQxdjFrWnVDYzllZCtwbWxGdVJUdDY3TThQNVcyRFA0SFBTQzhmVXhrdW8rZGZ2U2J5U0Q1QjBPbmdzeEpsU0pPbUp2ZGJQRmlkbVpOMzNueFVKcjVQa2FFUHUyK05raitSb2hiZ0pvOFZSWnB1THNUdlNJdlRTb0gxcEViaVNHRHFRNXhWRnRVelZDalNhWXJuSXZ6eWV2TjYxRlR0ZkI1OUFnUFhWTTQxcFF2NGRpUitJakNLZElzdFkrcDcwcFNFM3F2am1YaEZwM3UrS0p6Vmg4YVJBcTZNL28vcHA3VThpQ0IrVlhtbHFNUnFwdVRxYTd4VmhkeGpVMnhLQ0JGWHhwckJScTFXaVVNRStBUG9UbFkvQlZiOWl3OCtXem1KWSs3NUUzT2o0MHhna0wwcWR2WE9uZXRHN21zKzM3cHdxWXoxdnZMV00wd0hUVW8xNzBMUmZUb0dIZGZ5WTJkZjEyMEdYcDVYMVJPbEZqVGl0dlFLMGp4aHlGRURucnVNWWs2TnRqTStPRk1WVlBGbm1DMHpmMkw1NERuazBZeG5NMjc5aHZybW1mQlA4ZWZMY3Q4MGdzRVpMa2xzcXo0bS9VUkpmTVM4MjJDWi9nWHlXL3ZFNThlaXNLaDlKMWtRamczby9ZWG9BbjVVa1pyUFJJdkprME5uUE00NmdrYmdzMDNvdnlmOXM3KzEzb1luUm9LSlowVUJDRXhuTWk1QzVVcTd4eEJ1UXlpcGZ5TkUyVlFYOHNZQi9BV2V3dzNyV2s3QnM3RDJXbFZYZVUrUVcyNzF0NExHTzd6NW5jU2NXMzN0M1c5cjZOVTVHQzQxSjVzK3pSTXRjdHJSM1czR2ZNNmJ4TlJjeDFHOEQ5eE5xMGxoNlJzSTBKT3U4QnoreklnUTd5MXlVZHBEL0pHdUZZN0JMTjliaGJ5VVdqNEJFUTU0ZHVuUGJwMmI4cVVtbmtsNnNzT3lvRUlTYWN5Uy9hZVRkQUFZSnRta3RjMHYwRDRncjNlZjRQQ3hqVWFEUjRvdy93N3FXSWtPc0pnSStKcXNIei9CMjJBNXp6TGtQOG1yYTRSbnk0b2lraUhtaDhibm5zTXpIdFZNM29iNTJXUVZjRUNJSFFIZmI5L2srWFZuRlBPeWUyQ1haQWVwakpmM2VNaFpZUDBObVYrNzA4RFNYM0MvdzgxTjk5T3hLcDlSN2hOaWVyN3p1U3JzMGRrejE3QW10dXJCL3o4S2VHakM1UVJzUG5acVJTMXJ2NDJWSGN2WUI4ZGtYRTRqTFVMNkFaWTAzbkZmd1hqeTE0WThodXZIV052M09IdlQ0WGl2L1Yxa2JweGRJNUFNM1dVUmxuSVRxcGhmbjVFbDFYZENGNzVtZ3liWDNvR1ZEM3NEL0wvYi9ndGRlOE5EYmZFS1FZOVNvRS9YT2ltUm5sdUdWUGlLS25zV0hKYm9VWUE2QnpoN3hMK3VqVCtMUTEzMDVGa1Yrd2paaUpYL2JlVEFod2Q0WlJyV3FmU3lXcjBwS0J3V3NpZVZENXc4OFZFdXhuRkVBRDJWeWhseU5aQnZpOTgzYW4vbEtpWEFtS0dUOFpoN1lhaHE2M0dKbkd4cUxwRFg5ZlYzN3JnZ3ExcldoUmd4eDk5WDRrT3NKTlNqVEVCbmkvY3pRRGg0M2hqb0N6TStzY0p4Ylp2Q0lSaDdSOFNHZW9CS01pSUk5VzF3UTJiSU9zWDA4SnhvbmZhay9uNFlVbFRHSE0rVDBQWjcvRTM1L2pPZTdlRnRYbjdmajRJc1Y1SStHcmpUWlFtNEJpZVB2WENsNmRZcW1QTGhaTDJmQW54aVhOckdTa24xWkhEeFRmYVY0UUdUZnVRbnJ4c0JUdjlSK1R6b2ZpRzlIcnpPamloZmdmY0xqTUk2eFVHbThJS3g5dFBPYyt1anArTFhQZEVWOTkwb2RlK2k3OTlWN252QzQyRVlTMkRMUExWU0U0TitJaS9hS29JQU1lcy9lYXVKS3VUR0ozeE9hZERORjBJaS9CZVRtZEd2SHA2Q3NLMjNWRVVNTWdzbkxlek5iNmVkdkt4S1BnTjhVMDUwblRWNGdGaEM3K0x6cHVKMWNCMUwzM2VaWC9ZaU5ZSXQvTjFsa05uM3BMYi82VlI0U0kwbE1LbDFmN3ZLVlJ0eXdyZmVUM0FhQitKTWNjM0VBM2Q5WStsV2M2MGY0RFpZN0ROVHNoczM0ekNYU0o4akh2UzFOOHJKV3Y4SzVndnRPOGN1dTZDUVhkZ0RoQzNuVGw0WjVGdWh4ZmJwV0MvbHkyNUtmVFpSRXl6aGxUWVE5dHloMW5XVmJMemZWQVBQRUZycHZmZTVRVndZWUFWakhpN1VETXNRVWhYVzh4eVdvay9ncytmWGpsbUxHNkFXMTZjcnZtbWVMZjg4NFV0U0pEU2dYOUZValFRWjd1N25IZ2dxK0pzSXppSjN5aEhVZlRyOS9vWEVFSlF3MjM4VnNiNjZpREhHTEFCR2RhL2VjSExkUFVQTzAvZWc2QTBSOVhHN0JrNXlJbnZ0Qk1CNkFUbko4emhRakFYZ3o5VnQvbmhXVHFpWVc2MkF6ck5QaDl4cFVwM2hsYVg3SGwwT05lRHgrRnhGMmxpdzRxNWhnR3FsdEdTNGk2SkttTnU0aXhocHNYL3ppSWxlSlZ5U3R5azhxNWJ4Uzhpaloyem5HWXFjQXhnUWdhTElvamhqNjNOWXlvL2Y4dGx2UExHc3ZXN0src0EwdjJqeVMzRWRGVURmR2Vaby82K3cvNXFzajg5MVliaXU3V29KNjZXS3ptdTZJcnF6RmlxQkV0dVJqZnN5NGNaU3ZSM3FNZFdORlVLdmZZWHAwZ0FleUxCS214VUxZcGxpM2JjeWgycHVCZUhhSnBOK1htOGlqa0ZkUkRISEI4MFdjUlliNjQ2eEVuTWIzRStKUWNZUnA3V0FUdTJQdnhoTVcyeFZQcXlPK0MzczAwc29jOWV2K2k3aEN4Vzd4TkpYNlhKWU5iQTJTb3hpOWVzS2xMS3I5SUczKzFMYjNMdk1TTVU4bDZOTkJBcmw0UGUvdGpOR1NSWVJ2YjMzaUp3R2Q5bnpqT0ZmOWE3M1lndEk0OG1UdjRBS21uN3QzemdIeG1iZHcvcXI5dkJxZmVpcnRObUZjQURxNk9VL2ZqVmsxOE5YY2VITHdycUc5M2hJM2lIc3czUm94ckpZL3VJUGYyYUFieUl0MFI0dm5KblppWlhNd0RWL3FVTjNEUmYxTHV4NGU5RVI1SVZ6VUdtQjdzZlFuZG12VXFaNDlxMzQvSnppa2pWcUwyWXJZYmoxNTJPVHpObVplQzd1eW02UHZYdUEzWE1iVEx2MzBLb3VrT3JiVzhXOFhGRFdmMU5iVCs5Mm96Y2piL29ISzcwZHo3eG8xSEtSbXZGVmJRWDFrblhvTHZuV25MVzRDR0lPS01LN3Q2bUs2TC8xc2wzVjNURlhYWFNHV1g5YTFnUDlXcDNFSXNMMGs4WXo1cVNwWEhRVEFGOUhoMmFGRzNvdHRndExIRS9iV0trSnVXWTdwcWI4MnU0em40ZmRmeHJ1eUtxKzlyaXNGT1h0WjY5eFR0eVZmUXk2dlpDWGtvNWQwYWNlVG9wS1BCR0c3cVBMNmloNmNZRWtQc081aXh4UElxd085TnRuNjFvcXY4aWV1NC9YcVJWM0hwQ3VFMXZ2czU0YmQzUDVOeTI3R091aXN6QkVYd0E2QzNOeFZtZmRiODlZU3crUVNlNitrYjZyN0FtcTBIZ1hJT1BGdW9nWmdpNFBkVU5Wcjc1ditrWEkrbFJ3d0NUWlJlZjlhK1E4dG1YMlRiZ1BuUmYwMFc5dkV6MnRuUlpyc3FVM0NMeGxXVk9RcTN0ak91U1pkSHNDbW9zamVWVnlTWVBXSjJJNmwrWTlkLytxSHpsSnQ1V0poK1c1ZTRtRU8rM0xIbGYzMFhZQ2N3NzFWRU96Ty92d1JjZCtRZDJXdFJKTjJVMHpmN1RtdWFVd21PSGhRdDBiaU9yVWN1czhVVVNzc0E2OHo4ejF1d2lKcFNlL3MyaTlqb0NSdmRIby9GM2dHY1YvMnlpTzJ5M1RBMThiOG5NakhvMC9vYW4yakRyU0FYTlpsZTc0ZHZhZ2pNOEVmUkdLelYyVmtXeWZ6RmRqN1pZNE1jVzhaWHVTR1VJOVQzWjFLeHcrVm9XZnJ2RHRCQlI0eE05Z0F4V0ppbXdyZ0VKYjUyek1EZEpNYm5pTng1Mlo4ODNLOWpJOE12U0QraDg1M1FyQjFETUFtWXR4WXhIdjgxdHlEbnZvanF2c29jSmVWY0JxU09zZG1yVWJGaXdqT2VTUE8xT0dMUFhHSXdUcVlUcDdGTkFRYUZkamNNc2FCemVrRnlZVllaSjY1d1BQTDJ6VU1QVjAxMm5VbEYveHQ4SjQyTUVZL05yZWFQb2JpeHFVOHZjUktiM2JwMEE0b1pCa2t6L2Q0YmVWOUFka0VQbnZ3MzVXZiswcExoMjYrdXdkbmt0bzBTampkRWJ0aEdwSjdXV05QS28zNDZST3BDNnJtL2JTYWhwMTdFMTd1ei9ZamVjVzdkUFBtNUx1MzM5LzIwU1liTGhXalpXbCt3MVdTdUFWL0JHaGFjM0Vtcjc3M2JXbnk2aGFUd2pic3lJMzF2Y1d0d1lWQlMzVEIvRUxHMHJmTjRBamxTUWxoOCtnOUVVM2NWQ3NDd2E0MDBpZkVvN09tSlUwQWVWcW5KV0t5S0tGT08zQXhxRTRIcEVlZUxEeXFwbksycVlha3hNR0xNTXNrSnRYUjl6aHdrV0IxQ0V4ck1qYVliS2xHeThEYVl6Tjd4NWg0VlpwNjdhTDlySWg1VFhZR0RaVVdrek0rUnMvc21jdm92L1pPdk04QmtxTFB0cW1leS8zeVlyMndTTmtQNndMa2t3NWp6bFo4NEVxUmpNbmZsVHRqWWhKblM3V3Y0WDd1bkFzOVM2eENjNDZoajl6cU41aG1WRmpQeFo1TFVNckQyUHF2UG5lOFIzWnFtOTU1Tm9LU0RyWnZQbGlOdDdqZzErMEJkVGw3a25oMlJoK252Um1FdGs3Ukx6MlgxcHptQnhlekdWbnZvNGtqd0EyTHRXa0tybzJHdXhYMmRsczFQK2tKSSswb2hNbzc1MGpLaVliT3NBeVhNWmE1ZUhPTG85OTNyMmV0ZmFXTmdIUmlKczFXL0QrNmQwa0pWVzkyZVhlT2lOUE9NKzUwc0ZrbWE5S0d6ZW1NV2ZJak9lK2NReFlxRVpOZDdEdW5jN0RPemxodzNtSTNUWVNvOTQweW16TE5EMXpyamw3RDlKVG1YOSs2S2pQUG5PKzcvS0ozdmFNRkE2cEtKZmJWc3drcHpSVWQwQVk2dW5mTmJYRnA4dU0xWGNKc3RkU1hOVTF4YWtBdzlxMEp4VHJqY1pNQ1VsT0w4ZHV6UEI5YVR5VitiYk5MRXlCbU0wWDJ5cnRWTmdicXZXK0R0TXYxcUtWczM5bFRWU1g1dStmUk1YZjZhTEhpUGNHdmYxK1ZPdDIzRDlxdmYxOUR2czc2Wk92Z0hjNERpMk9qV1h6cmV5Y0ZsTDBXUjJMcVNxY0l4VjcwL2wxdlFpWDlBaG5mcDBkMGFHeEluOEE4Y0dEOGM1a3FiaG1MVjRDN0lpWFZaYnByVmtIV2NHemd3bmM4dUl3aEZUTFJTdmduQXIxa2t0K1cvS3hIMWlTMnVjeG9pZnpOZDJOQUprSzRhRWczc0NYOWlLVEptSVFhUGlDVHErWnlSNS9vQ1Rmb0s1emEyUC9MdVRqeEpPelRRN0NzbVFrRThuWW04Q09RdzhMUkw5TVBaOFNkQ0ovWmtwNWgwM0xvaklkNDU4QzVZek4xaEVicUd5M3pTRzN6eC9iSU0va3RuZXQ3NTFYUm1sdU1iOVJuNnJTRXl2eE5nQ2J4bk44Y2FjSzZuRTdMZUxETW1XZTBUUGZzR0dQTUgvWWdWd1UrdDQwSTczTmttZXFyVXpabGczU0tvMitEaWUwRkczQS9MblpZYjNTRzlrTWNvSUZDQ1lmT0g5SkYzdFdMaC9SUjBEbjY5NGRyaEVXRzVpdTMzWXI5WVc4eFE0L05zU0M5b3JxZlRmZllFUDNacGcxbExMTTR1d2YzeDlDWjFyclN4WDZVZEcvZVdCcUtLQ1NCUnNvLzBwdHN5aXZuVks2aGgyOVZ1dEVBYmI4aWtCUFJucnI1cXZEWjBMdEkrRnIvVzk3VitKNlU5Wlc2K29xdFV4U2lRWDVWMjVBM2hZZWROUHpkQzdPM1BiU1kvaDN0UFgrVC8xRTRjYmY0V2ZqeTd6S2hIWEhqcUc3VTlaZ3AwcU52SmZvV3owQ1J2WU5ubkxhS3BLZFE2Qkx5SVpJbXIwN0JSM2dYTnl1ZU5zeUJWcU5ITjU0d3RrR0J3cVFBZ3B0dGgybVZGTnRLY25HYWJYTmJqV2c2N2FZYmpjT2VWdE1UVFdicUZ2NlZJUHdYWUV5YUZKM2RCRnRxRWJheVdGdnlJbTg2V0l3RmliajR2ZjNnVkEzUTdLc3RhT3RBS0RMRWU5MFlCeDdlTTRrMnFYbDR4TzlrVVZ3Q0dFZEx4R2tpdGpoZ25sSFpjR0RuTDQzVHlES2o4eEtBUnR4ZkRkNVVyL2RtYWdzMlRwUUhmU1QyVHJmd1poOUcydnZ2eHUwRS8ramhLZVRucEg2SXhFMWF1VUJBem9BSDBlaWdDemtPVUMrTVJqejQvQ3dERkkvQ2srZDc1WkhHd3NDSTNwSllvdlRZT25hYVl4U1FlR3NuRmlCb3RGNFoxa0w4MTgxK2gyUTlqZHdIeUVHdkdMc1MxcGhKRmpjNXVGRERTekY2U2tiZm03Tlk5VlVoOWNNbVlDZUZsTWsxdjA5SXZxQksvZzZuSVZVeXdxZE9MbGdUTTZxaFNMU3gwWHJ4ajZDZStLd0lhdU4zdFQ5MllOeFcvZXlUeEVZdXhLMnJHRUM5M2pVUm5NMjlJckdwV2hGV3dtMnFDQnF0cFc3bFhQWGthamZ3Q3pDTlFGMEtaa205ZE5yR2s0b25HUmJlU3FKRnlJUTZuODVhQjJoWUNITGJWQk43MWZSbGQ0UkVZeHlhZzEvM29vTHozZnFxUlBJMTJqVUhsNTJOTC9OSjI4YmRpc1NPdzdKMnJxUmx5QnR1NWlqSERlSGVuRjl2VE9rcW5YYmpMVVAwZXBWT08zR1k4dTZGRi9IbG1sWUdhK3hWY3AvVEcyb0ZqNEN4VVo0L3paTXRhWUhrNHpINVpTOVJOYlFNekFOMXhwRW1oV09tTlArc05CNit0RVVWSG0vNXZsaWFHZXdCeFJHRFJrcE84ZUVEdDY3L3ZNejdxWEtGeUg2UnZBaUtJd1pyYithUmtMZzNrc1J6UmUrclpqNzBNQ2FrRzZ1QlZZd0REL0I4MUhSendjY216ZHI4RmVDeGxmZ094NzlsM1podlZYMW5hcjQ4dmVYc29JTjJjeTJ0SEswcW41S3RjQ05uSkVjVGFJbXFDS3dWcDFpTVYzdC9VVE5lOVVSY1h1TDhWUFhWMDk1NmNWVWFuOS92aGo4VTY4SmlQdHU4SFVKM2t3MEordmQxdW9NYkRubGlhMlk3SUNDdzVTbHU4Q1hHQkZKc2YxeDUrS3N1WmtNZ0RRR2JsZ0RCYnFKajV2SDV2MkxKRXd1Y3N3YzlXcHBId2JkNEFvSnlYNEgvUWxLN3JFYTBtZmVXTmpBNVl3SW13Q3NpQThCcmtrWVZKWDNVU0VpcGdEaEw0SzNMaUVVYlBNYml4a2U3R1BSSURublNFOXU4NnZGc2VDOUlnL0creUlpRjdRVXUzNkdSZnJhTkgzelhpSGhEc0kwQy94OVBqdTVJSzJ4RHp5eERoU1NPdm5lN3NiNTFHdDZVdXVrbVNZYTROb2VQUkNvR3ZGTzkwUXBvQWk5RnJ3NFhIRHh6RVhVOFBBUTRqR3Q3ZHBDaHAxalEyb1pZV0Z6UTloUkpIaGJHWUx2TW9NbXN5SGhHZExQWHNrb1FnNEtDSm5CYnZWNjhGK3VxbUh4THZDclhQSXpONGhIOUZ3cnVkUW5BNHc0bjd0WkNvYjdmeDkwN3pQc3ZFVktOK2FSbnoxRC9qZTE1bWh5Yks5S1ZodWlYWUhqVWR1NEZVUzZzV0h5ZHhWMHd4UHVCWk9pS05zbmNCOEdsNjBZRUZpY2VMVVBGTk1rNGhuNitHUURwdjhHVHVRNTR3ZnNleWdwTUNnMGJUbmhlcTZxaHhJbzBRYU1SOXlab2xLY0ljeCtSWndDa3NMazNteFZ0NXJBcUFZaXBKM3o2UzVTN0NtRDFCKzdHcTJYeWdSVkhtV05xcVcwdWVvRlVLMkF3dGdiaklnbkRLU2g3MEVBT2FLVG0xN2ZRSHlTZlY4RG0xQ01lWVhwWkR5aWxuVE1lOVRiTkpYTXFpME9xSkxDL1J3RWNWdmlxdjM1WTQvdVFhZjMvcUJiWE1PM2Y1ODR0MDZrcm1WdDdrTnlXYzlQNFRVT2EzaG83Q3J4ZndubEY0SkFDdnMyT01VNXU0YnpOdGI2ci9RS01uaHJaQkZhNTVyUVBOM0FhT0pQbVBOYzNuT012a21xMzNxUy8walg2RjkyTG43Um9malR2N1FkajNQclJsb2dHK0Y1Yzk0ZHpBYkdWRkVlUk4zby9iNkExdDErZm05Zk82eHFPZy85QURzQ1YyT2lvekdIb1czK1pOellVejE4YzBFakZ2S1ZEbTRQN1Q5M2NmOHU3TGx6UjVmNkR4cUxmRU1mN2UrT00yTkpuVU1GVENJZkJjbmlBMlBXTU1VQiszQzV2ZXRjV2VUSGt1cnk3cGlvbXZKcStLckoyVU9URkRvMWNnQkJ0dFBjb3h5T2wycklhV1hqdkJCN0xpUU15c0l5WVY3a1NaV3Y3QnM4b2MwRGVpZjFleXdWbzV1a3NRTHYycEM4RXlrekFja1pON0JWZlFsZjZpTE44YkJVanJCV0dKRytXNW5TWDdaWHdtWlNlRlZJK1Rxemt3cFBuNzl6aG41Ly91N1J0OGhFYThabXRFL3FCRmlpa1hVUlM2a1IwSFNRNlBNTHJnbkxzQ3BibG8zblpWL0tveWhZV1dCYmRSUCtPb2IzT0JBcXJKT2tIVnpwRmhNYnE4aUZQQ2lqTm42SVp0R25SeDRvazR2TTRJdTZFNWZKL0lhZmtZK2RBWlJPVmgvZDUyZWFYckdXUklra3ZQVFFFem9JTFVvdnpmZEx1OWhRaGMrNTduRjVBMjY1YXQ3a21xN3I1QjZrZFh1ajhHZUs4Y3lQWHRIdi9vWTJFWXl6ZXoxY1o4UWU3ZVorNDRPQVJHQVJhWG9MZm81OHhyN0pEUHJjTjlsQzFHYnpJRC96QjNLRmlndGRENTFEVFJIbFBTZm1lZmcrdGZHUTFzbGNFN28rVVhrTEpaUWxKQlB2eVYrYzEwWGxINVJrcWtwMlNFc05HSyt5a0tyR0R1VHRjbElITlJ1NXNjMTk3WktoNDdLVlZjamUzdHNsbmFCU1I4cm5pNk5mZXpNV0FmbEI3b1h0b0o2eno1ZnZ1VDNxd2tpdGpYa0JsL0EwZXZ1WC9BMTY5NVMvMTVQVjdZVXcrcmVHWEZmK3BDaHVEZlJqUzUyQWNhUG5VdEYxQ1lqc29YUmlCUzE1VGViK1c3WEt1dE4ybTc4SnJWbnU1UjJKRzJsaTB3K1QyYUFtdGFMeExuMGFCYWRveEZvRmJiUDE1RTRJNkZsTkUwemlhbVVtS0pJWm9aRWZLdzJQZHdzQ2MreDNZL2l1UUxrd084SytYM2lNS2QxNmxSaEE0ejVCNk00blhyTkc2V0tIN1gwUGVBTjBKYXFtYmhKY1pWaFVFZDNwUm5vanQxaTdzVFRSR1pqanhuc0l2QjRNZFQ4M1Y3dk1zVEtmZnhleFBOV0xyMWdRUFRIaWxoUUcwbDZoRGtqYkFSU3A5N1Jja2xuVkhTeElKcUhqYVBjQ3kxdS9LU0ZxQS9HNTdBZ3ExM1E4RlJLSU53UVVzVEFQYWErY2F4L1RiZVhlWUZjbzc5TGI5MFBvY1NlVEs5Z1lFYXBhdng4VHZZL1VYVFZlbnE4ZkppLzZ3WXhjUDgyTEdqUG1YOWZvcVRjMVcwNjBGTUhmZ1Z5aFRMVWk1TnZIZmhJcWc1RE9qeWJPWTdaUElmOVBFeWZOeXpZcHJsdWVYekRwVndOY1ZsTzFpd3RtS0xVdUpKd05RWmcwSXd5MzRFWjVxS01kOFp2S3NGWjlTcTJBUGJod2xqbkhmUDA3ZGh1WnlES051by9FTitOREZIV3ExL0NqSFVFSW14N3pjamFOWHQ0QWFxT0xieTI0OGY5aTJ5cGhyeUxRODJxdzZrTkdYN3lwYnMxVVFsbTQ4eVFuMHluWG81OFk1VFFCaUhTSlYxV2ROMktHOEFiKzJjemc5dEF3VjVLMGlhRysydVUyN0VIRVVOanA5V3IwUERVMzlVSUViZTFDeWZYbW1vQS93OEQyRk9lcUJYUGlpMUswQjZScmE2My9xdFB4NVd2V25tOTI4SjRZV2JSNjZzRlphdEJIdUlZcEMrT2dRN00yVnRuc0RFRzNZRmdlYmJudEs3VmduRUlvZm12Y1NhTEFhSjJReng3QWpnRjE4d2J6ekV1TE5sa3NvOFh2YUx1MjlkcTRYMEtlVVBzZno2bDB0cUVxQXFQTy9ZYjFNSmpSUmZ0YSt0eFU4Ylk2a0tMYnhuSXoxQUE5b1FIdEJLN1lmMk91YWovL2t2T3MyaHpPalByY2h2dEdDRFF1M042U0xkV1VyYVhWckc5clNqU2YzanFHZmY0UkdTSXRxTGJJRjlvakgyUUI5M0Y5UGRaVDBreUlFREdJWERHa0gyNEx2S0Z0ejc2MUVUNUdzcFNqYytrcE1ZTm83TUE2RGV3czhOUDZTMTJPd2RadnhjSkEyUzZpbDN2azBvRGcvZEw1MkNQS29lditzdEZOZW1NZzlNd1JtbmNKa1hjcm5QanJrMzkyNzB1ZTB3dTgzc1k1MTdPV2hOVlFaL2F3dFE2bk52YzZkZXB5ZnZrdnZubHZaS2pna3NvL0FMYngvRjJ0NHJtajVJN1RjZUc5Vlp6b3pvdU0zSXB1dnByWitKRTM1QitaVGozbnU2SzZOckpPbUhYT0YvN2I5SnEyVTRRL1BGOU5JSTVXd25YNzhYMGdGdmtLM1dNN1dxWmlYcWJmWDlvTzJUV2kzTUtIKzUxYm1JSUhidkFLOS9FUnN0SVBMNFhtbzQ2ZlY3WFJmMXU2N0JYdXdZeXU4bmk3ZWhQYSthT0dQYmFkbWkva1A3R0ZuckpEZE9xWXlhYlpTeGJaSW1USk40WXZmazV1N3h0NWlXN2s4WjdDdG4xYmpyVzJjZ3MyUHlNMmUrY0pZNzhraFFhT1poWTBTQ1FxdHFvVFQrL21EZjFRRXRmSVhLdUdVNk45bE81U2UybmZFc1VmRWpTT1VMSnQyTVlIQ3dmcW9vSGFlVWFtTm96YlRoRU1hYXcwdGFHVUNHWThGdHF0TGY0VkZvY0VyMmttZ3pRTEFqRUdwaVR4UFA1UmhrVzNlRHB1MzN6ZUpsKzdDSkw4OXo2SVhRbmZvSGxVdHFteFRiYlplLzM4Nnh0ekF5Z0YvVVZuVzg1RU1yb3MwOEJycTg3MzQ5Tll4RjYra2xkUDIvWmlWTWNibmorMk9NNUtpMS9kaWhhM3FxK0g0N0tqMGUvNzFQc3NHZlJuaTBTR1p6SkhiZi8vQ01pL2tJcVBwTWtlZ2FpbnczL2Q1Zm1nTi82Mk1yUG9lMGdxOGF6a1R0NlhpSThmZDd0TmZrSkpWSWJmSGk4d3lvcnp1OWxjaWZpMU9TS282cU56cVR1Mm1HaEgzdmRCT0NIVGp5WDRWVDhKM1VvbG82SEQ2TG9MdGNPZk1kdWU2cWl0QjJVV3ZYay81cm4yamkwSzNrK0xVeG1KQjN2WjBYZWJQbnJrQXNVNExRN0ZLeG14YUpnMkY5QkhHamE0Skpib3V1RVpZTjFFakZDL0dqYTd1RWhxcG9RT2hSLzdmaUZQWFZSVlkyZmxjcm90TEc0aWxCenUyNTQ3QnB0N0R6cC9YQmFETXhlOHBJcTByNmE5MW9laTBZblhReVYrc0MxQmZZcDJ6VGFXTlhnb2R4Q2M1UUZyMGhCTkl4L0YyMTY4dVV1d2xXK2NQdGxoM1JTcGRTd2lTUFhWc0twM213aVVxYksycWFXY1hFakhYbCtpeWtvaXZPbGJ6eDkwMVErZEJUdVB0MkU2eFdvdlhYSWE4UVZ3WjBLMDVjUXVld25HUUR0Q1dxVEdXZ1dtSGRCQ0RvbXBwZkxBaEphMkxITnZvWHZ5SVRUaElYaTI3ZGVEMXFqWTNQcml4dnRWa0hhdGRpV1lHa1RYU1FmVzduUE8wUkNGbTBBaWYxU1RaclBNSXo3Mm4yTGZ1RkxQc0gwY1IrTXd5MUFpSkM2d0dRSWZ1b1hkZUx6anUvdys2WDhVNWE4VjZnV0pBckFhUjFSczZ1empiSnRSTFk4eUcybFozbDJ6dFRhbGlOUGpLeGJwSng0d1NUWGk0RThlK0Z5MFkxcVltVlRGSTJRVmE0Ri9SaU1mLzN4czZhOUJWNlNhdXUrbXNqcjRTVHNvNUgxUWhXTDR3MnZlWHJialFWdHU5TGRVaDQvYVo2SHZ2ZGZmVWZ3WjFGNmIxNCtUUkpHR0RwNkh6b3AxaEpUZWU1TmZwd0U1dDQ3U3RFcTZ2MElBZFJ4R1N0S1ZsYXJ2bmtLL1Z3UldwQnU3YjJ6YWE5N1Y5MUVXVVdBMVZzR2NzQXJuVjZKcjR5TjN3ZkJ1aHVmK1pqcWtQWFJDeE9meXdYUFdoV0ZmMCtZL3FUTmpGM0dRVzRqclN2bXVQMFdwV2R1bCsyZmxOazlEaXhNbTFmV3JDaDEwZ1Y3ZlZXTEt2WlVWa0graENzeU9PTk1hcUpEYW4vUG1MTmJBZkEzdzlicVFoUkhVSHlUNyt2aEFHOWt1MkQwaldjM3ZOZ256cHUrOGxuVmVvM0ZJcGY0OCtNckRLVnRMZTlGRHFRcmVjalNleHg1bkFVMW5IQjU3a2YxYUVDWU5NL3VwWmtCQlBxVlBkUmdkdXJDZU91V0RjWkpzcEVsbnJtcUtpZDd2T0Q0MTNqV2RleXN5R2kwdFdVeThXR1h1OTRJZG9pRUorbFh6MTFWcGQ3cTF0YXE4elNNT2F3UGQxdDgvdFowWFdDcy9RZjRDR1M5bXI5OG1hdXJ0YWVlYlRQaHBxUVdzWmRMd0hLSVI1R2FBbnFhRXJkenNROU9pU0ZuUVhaMXZkREFicFU5WnlUSnRZUC9QazZORXhGYXpuOXFIZTMwcFB6Yk5wcEFRY2ZXeVd1RmcyNFhzbWxuZUpyQTN6Z3VhODIybjB0VXpydS9QWGFhMFg3dkxveGhGbm1WcTBaQjU3K1VqelBoQndHcG95eDdDQis5Q0x1cDlqdmpqMC9xRXdaNys1NVc3ZTh2Qjc2QTdWd2RDV0ZtV0xrSUVZOEhWOFJ1cnZMZHV2azNaTzE5cGszdFMycWZhbE45c3NDVU50TnlZNVZGRTFhdy9LSElYTDkxZktLMTVyT1ViZEl1cElCTFEwWVQwUTB1VThGZ2RrcUtTU3VPVVhoaGFxcVEwSVFuMHRvOXBHN05QcUEyMmxCcC9weGVDNmZkMUFiTjY1MnlxTTVDUFQ3NlQ2ZlhpZnlwYWM3YnluM24wZy91NU91MUpvank3UFA4K0tMMkZyWFVPNUpWZlBUZHlUVmg3OEdkcElDbjIrNU4zclpmdkZLdWU0aE4wcDRjZXh3Zk5xci9ndUxEd1lSMjZpNzBHd0YwZTZSK1MzRmF3M3lUdU1MR2pyRkowUkI3VkRXMFVpOVJVei84S3gwSzR3SlBuQUM4dWNYdlZ0ZGZObkwrSVZBajZmTDRBOTZTWkwzK0xFdlNKam8xeUxTQXNxNHRjdjQ0SFFVcXhzZFRudHovT3JsYXJsVlVkRnd4ZmFiaVVqcXlsYTFhMW5MbHB0MW5md3N5SWZHNjFEQUxJRG9OYWJrRU9vYWtWT0dhYk1uMmRiOFZGN25EeWJUUEJ0ellLUG5MUitDYWZoY3EwOXZqRGo3NUJuSk9EZjFhMDltekE4TXdMNVFscDhDZ3F0RGFnRndYdlE3anJlMDhjMnpmYkJ2YXZrM3l4cHAxQzJ0dGwyV3FDM2NYVHJYQzZOcTl1UTlFSDhrNWIzNEN0ODdiU05sZHV4Um1odFFkNVI1anpWK3k5MTJ6MzF0bDNnNW5SdlNyOWkyZWFFK284N1B2SnA3VU1jTkZBNzhieTYxVUJEaWVvNmUzakFhRzBwVWgvZWcwcklSdERHN21Id2QrVDdyb0lnVjBiU3pEYkxObHNhK0ljYlNreGZ1d0dLTDF2NlliV1drdFdTMFJkelZ5OE5NbWtSTEJOOWIwdW5FdUV0WEx4cUVZcm5seTJJQmcxQ0h2TXZQUDZGY2pwYmtmWS84NGZIM25aQ1ZTeDl5S0NwOFY3WEc1T1BtdFhWSzMxNnpTaWwrVCszdDkzcWRZN1F1N3BzUE45cFg3Vy84dnQzamRMV2ZSMHA3VmFUOFdScjY3VkRxaTBEdFFPU3lseW84Zm5LK0VmRWFldCtKMmpIUUNhT1kwTEhQUzFuTCtZVFRrTlBtbVIybVNPVXpFTUtNMFJhZ2Yzb3ZzanRuT1lXSFJ1bmVFbmE2L1lxeng0bnB0NGpvSFFBenJrZDRmbmFEMUQ3ZGQ3NWl3ZjlQUEMrWVN6eU9wOWhlMVArUlg4TjhqQ0NBdWFMaHBpNVVoQTBaWHdEQ1dDOEx2R3YzME51N01oM2lEVzE4OGJwUGVSM3RuSEtaOGxpTnh2VnpvNlpXVHUrSFU2UFhHSDZDcnFUck84cElrcUdCUDdOTnZRanRPdVVqbzArSCtxNWlmellSYU1ncURQdGRpem1PN21ZL1VhS3R6bjk3cjU1MlNETXA3YXpUY0F1Qk5pZUJvNWNoaGVDcE9qTlh0VjlVejN1M2wreTZpTVViM0JmeWtJUkJXOVFCYWRpbHMxSCtBT0E1OU1lblNqa2FhSDZLYU9KaWVYdldaZlR6OG9qSkdDMkdwYlVQVmV2OVUyLzZGZGVLcUlQNjYxMjdra20yN3JTaVhWak1ZTytmVmpBQ3Eya0F5Z3F0N2pKbHZhTDVqM28xelRaZ25KRWl1TWIvYWNVWDluQ1o2dnlNMGdLNENaN0ZCTUdRSjdCMXVtWXdIR0dFQ1VKYlVrbmhGNkJ0c1A3SG0wVEdIbHJ2UEpaRHlJbVVBQVJhdlF6R2tYQnZ6MUFjUFJCZlVWU0JBV1QrTGtYQnMvUEw1YmNLUVVsS0p5R2lMTmpoQlZFY3hHNW93VXdSN3JlYjNac1o0NHhqdFpsd21reUQrRXlKSFZTSkt3cHF2L0dZN3F4SG1NaDVjamF3ZUgwUFhsR2pXendFZ1pyeE9VUkNyR2l1RWh0RGhTOE45dUlJdkpjOWRuTU5yZmhGUWFCLzQ0MnNoYWhoTXg3Q0Y3RU14Y000dGhWSFd3blBia2NRbjlYZTJlcU1wOTVwaHFBUXJJYWIyM1QzME14cVRFaEJtdGY3MHNxMUIxSno5QnFmSGFFU1Izb1g3RWw5T3huUmNvajI1dzJJNUJKQ1d4Z1MvbzlIdCtOOVlOYmpGOFJ4OUFJNVFSNkdUYVRMdXlHWVlHRmJVblhaUUM1L0J2NjhRcjhHU3NSbm5FS1N1VU4rdnFaaXErU2doOEtpMFNMZjJUQW9ZTzl4TDhuQ25DcHVOWnJiVVJQS3FVVm9HZXhJbVVzcVNldmppQzRtUDVqRWttQlBseU4zNUMreEcwRkNETk50QldYSzkwNnIwblA1UUN2ejZPOUhSRkhpcGRtQW44L00xcVJvOXlGb2pEbzZaWjd4dmdOeFpNUkN0bllNZlRNaHI2MzFNdjRROWgzM3VZMENPQndqVjgxazZwb2I3Y2JJOVkwS1ljV3VicGd2UFVrZmthYlIrb0pLeXE0R3hxNTU3RXdvWTZrc2VRQVNQZFl0czJscjhBOEowY3dRb3J4enBQWXJPbUU2SVBZb29uaVc4U3hVR2h6NldnQWZ0d1ErbXJrbW5xS2VRUWtMemI3bC9jN1BDSjMxVXBXSzRzbXNHSUt2R3hsTEx2UmVDeXZ3cWVCMzNtY0hsWjhVQWJnaDlneTlhekVpeTBkQWZnNUpkeCtjRTNZd0NKTnVqeWhMdkltQmFEQTMxUVVqa3Zlck5xMEdOZmxvZ1J0by8wczhTSnJ1OGdjclBRSXcwbDhkYUhKTnFQMHNNZDNBQ3ZHMEgrMlhuZkp0eHF5cU05SnFKOFVZWnphd2hTS3RDM2pDUHRIZXFhT0dXeFFOTEZYU1JGNkpRdEpvdmxLYVJjWmtBSzRSdUdGZWprWE5vdHNrZmxNblQ2cExWUUY3blhQZlZrYnV4TGUyOVBCNHNTeUtCNWt0Q3VyaDQyODlTMXdYSTBQSG1SYjhKQklhQnZMVUJHMGE0VVBsVDdnY1BvWTZ3SzArSVhzWVZ6ZW9lWjl0UXZFc2ExZTFVUS9XVjdvSVBXWnFOWHpUejBGY3FySTdFenhOSG9hbmRDR1pWMVRkdCtNRWVzOXJTQnBzWmxZM2x1Y1UrdEkxSUd4bXU3Y1dFOXNNMWlRREp0cCtQUXdTWjlXUWRsYitFdWpTT0lMT0hkRjNpVHZxNHFDaUVIUlhtOVBqM3FhbkM1WjViMW9ydnRzRlByV2hFUk00RmQ3MVp5VGpJaFYyZWQ0K1ErQ21jeW5IZ0FkVExjclJyZkxJdlZTRmxaNlUxVDFabVpRd1FlS1dQMU5qRmphQ3hXZnB4Sk90dzQ5MjV1TG1lcDdkczJwK0ZJWG10Sm1MZThZRzNnZDd3SGovRlhZd0xmTTViMGt5QXRkU0I4cXdnYis4SW80RFdBZ1lSMkVYMGJ1U0RzRHNBelJkUnY2TlBEa2xxNDdFL2hEcVpOV1JWQUpnWmE4MURtUGhKOWl1dWJ5Q0J0VTc0SUQvVmdqbFEvc1E0T0dBZGhqQXZ4ckhsTmVUeHI2MUxyMU8wMXF6RitJclh3TGFOZGZTak9qNi90d1N4T2N3ZVlvRjdvMU93UlcwTFFCTTVMRkZyUm85SUx1MkFwQUIzaUt0UUs3dGxCSGMwS1BJWnVpWkQ2NG5ocUFxa3E0THgyWDV4YldPbkhPNC8yc0N1Znh1anFGM3EzdlNhTDZZSUZNZjNIRkVJNS9jMTUwL0daU2Ruc3VqVUJYWDhISEx3T2hXMzhnY1ZtTGhnSXl0d0wyZllDTzZzTHpCbmdKWkpVVVBPdVcraDlrVTViUXlYcnFodnpPTWhjNzJ4eW1sMFp6cWk0UVMrM25BRnoyWStQTWlNN1NPc05mZWc2M2dBR0NYVW14MW51VHdZZEFBRnV3eWpmTnI1TU1QcXRsSWJHUENXNzloR1FENjZHRDlWSzU0bUgvdUpMVW5YWFdFNVFacmNSV3Zvbk9meWhRZVJQOXh2VnZzYjV0eDFFeVM2Q0E0ek8yZVlpdVUyZHFMWVRwdG55dVBCTlhFaFBJdnBTMUhEM3NzSTFGTXNGbzBKRitQeFJjS3hDbkhqeDV2dmZrZ0hrT3A2RnVMaUlvSU9UMHZmZXc4NStpMDE2VG9yTkYydFY4Vm9TSmkwSmxRQTlxMGxrRkkvN3orOVJ3d3JvY3RydkJoaW9kdnplMXhDbGxJeTMwS1gwWHpRd2JDT3pNQkdLWFBJZlQrem1XWDVKWVlKbSt4cjk3MlBra2lEK2dCMHJqeUpPeHZwNUQyNlIrR09UcW1TWDFNLzNhL1pFbTIvWGxIdVZnWXp5ZUFpdldNd2hNYytMUkZjWnZucUZHYmp5T0NMQnJkSmkxczNHMnRobFFPaU1aN2JvY0hTblBySUwvWmllSVhlMHQyQ1hNNXdyUXFKTnNnYVFvaDU3L2NsVjhEbG5ZSklOcS90VE9oQ0xaNU1QWnpEKzhSbnpmaDMyWU1uOXVuNThXdWRMcHNERllmQ2QvL3V6d2J6cFoxN2RsVitPeDB6b1FMTmZnTmMvaDlEUndWN3A3OVBTeGpHNjZIcmt1V0MzbjNOMEhFb3k5Zk05SDd5c054dmY2YnkrRG95MXdtbTBIWUtnYjVPMWt6TjUzZUtUZiszeGZrTStDQUY1Kzlnem1VUEpuR2xRdGk4SnJ2aTFvMUhjM21HSDhSWkVYTyt0RllSZkpna1h3dDhpaWtSWmRTUUE0WDlpNmo5MTc3RDkxc2tVdmdJa1FwNzNZcHNaQUVKdjRKRnVad290V0FKMGZLaXF2S2pOYSs5U3MyQ2hicnpIcEdYSDNuY0Q4d0Q2M3djOWF2dWVHYjd1MVR2STdrdkhmRFhKMy9FQ2thbURWVzVVQVNSOVl2ekNLQ2V1T2xBUDF2UjJzT05yUE9QejdJKzFidHM0VVlSSjUwcHlBbGNCM2s4cXZzakhFSElrMUFLTmpZRGtMTVR2d1oyNU0vZ0FGdW1YTFBsa0RtMG1SSWthaHZjeHFZT1pPdHYvQVBiamltN2xZcTIyTU9TMVJEMzNaczdQS0YzU1IxSEdSUFBEOUExVWZIODljeG50bGZiNmFpU3N1WGw3RXlZT21xMnVUMGRSMWVLUVZFT3ZQN2ZOWkJCK1phMGQzR01oU0R4aFBubVl0ZW8zNGc1c3NQeXNQYTNieFlyK1RSUXc2R2ZIRE5DcGlTdjFqOGJKbW4rVk9vb0FNVGREeGMyZVhKYi92a1krZzMyaWN6cEFZRk0xQzU4cVdoYnNEWkhiTDJ3eEF0L0I4eTdtTUxoTVRzQzNxR0tCcllQcmVZbms3UDE2OEU4QlkwRWhucmoxM2F5VUQwUExWU2dibE1vbUNKbDljZ04wMTk1YlRYejFUVFQxNUcxN0tnY2ZqTFVrZEhUdDk3M0pCYWlmOWxTWnVvdStYNWtMSFBBUEw2dm5EOUZUcFNKUmYxYUNzRWVNV3hFY3hFL2d6S3ZoWlU1OVJwRVdBWXZDcGM3YXBwbmF5TGNkL1J0eDRoYmdKODM2Q3lNY3FNOW9aM2RSdXVheW82UERCR3lzSGZxd0M1NzlUeFRDd1QxNDh5VHdDVVB2VVg3VkFZeExIeXdvM3ZGY3ZobmpzdVovRCtrOHR5N0J1alBXN1Z4cUx5U3d6S3NGdkE0K0FrKzA5NEYvanJXTXFUZkRDcDRIcWp6ZmIzTlp6THNaamZPOW9NKzBkM3MrVy9KS1o2K1BRMk9Vc0RoaGtIQ2s0dWYrNXFUTzZSVHQrMlYvVmdua2lxWUNFL3A4ajdUeEx0SHRQSU8xUm5JZk81L0tscnZhQlNvWG0yUVVkZWZQYXNQazd5WXgxMjVCcmlZVzN4YW1EUEUvZmR2dDg4d3RxdzhGS0ZkV0RaMnBSYjF1QzNoYlhrRTYrSXVtNDQ2TmxxbGdyV2RtR2ZiNk1LQkhJanpWSjQyMUd6YXNVZGJmZ1c4KzQySkkyeHN3NjFtUHd6STcwVndkYkF3V1BLdW4zNlBINm8yNHU5VzNXdFpxZ1hsSmZMSmZyaGZoZFo4SjNvYnY2WUFKR1lObGNRdms5aW9VYmkrTXJYcUFFVTQ3SGllTlpmSXVWSDZ4MWtlN2xjS1RuSDV0aVN1RXJ5MVR3SDA4L1Y4QkxPVDU0RW9XWE9WZS9KK21McmVobjY2emJ2eU9SMUlabHlRY1FLUmZWeUU3bVZlMCs2U0RaU2lHOGN0N2wrcUIwWmwvRGUrT3hxSFVqakVuS2V0azJYVzU2ZDBIcUVPdFYwdnNzd0FxQ3pKWFZ5STZqKzdJa3BPTkZvTndvWjJqNkxVaUlOZjFOczA0VDhBVkM0blc4eFFyc3dNYlJOUHF1dEdJcTdyVVphV05Yd2pTdjMxc2tNK2JIM2kxcktUSjBmTmRKZGxHWnBmYXc4K2Z5WW9JMUM1clp3R0NwaDB3S3V5K2RBdWpTSyt0SEpFMEN1K0Z4QWM4M3ArOXRldVlkYStzZmw0MmVqa1E3ZnRqNXp3LzhEMmJxaEluL3RzbCtSYnVpS2cxN0NKckxPR1VEcFY2MzhZaWtMTStnZTQzSC8zRHBHT2FCZk9hWTJweGtiQ2grTDB5cFRQZzRoZmg1ZFdSOTd4VFRuU2ZwQllyRllyT2E3cENrN3hWQkM1QjBUSldIeDdLY2JFYzhhVnUvdjZ5c0x1ZDZXa0hIWlVoL2JYWERCdjRBNzQwZFV5Mjd5TEtrZk9nU3JobEtub3FxYkdVUEpTOUNlNTlJbEo5RVJnZHE5RXRQWWg4YzFCYitYWjJSVnY2N0QzcDZvSnl1L1Z3NzYrQjZDZGRUcUZUbk1ZdnhXZEpzaXl1dzJoVXRzdENxNEtGRkQwMlliV3g1ajVhaElwQi9lNlI4cHR6TDlJWnNpRFovOFA4NWNNL2lYUkxtdTdjdzhXL29iRlNoNlVGeVM5OTE2bllVNkVlM3d0UHRCc0k3WTcraWtSb2hXczNZRGxwaFE1U05zSUhrbVl1Vlo3d2ZFRWVTVGp0di9EajBUQVdqSVYrSXZjWjZTL1E4RmRTQjBwbmJkTXpUYXE2OUZrY1ozbE1OR2w2ckZRSWdKcEVaSjJhWU5GeXFnQ3NoTkdvdUhJUHBHS1JLQncyNkpvZnUvamFUVHBZTjQrT2R2ZHRhNW1KbnhaUEFqWmUvYlArbzR6SnhZekcyakhGZ2Nscmdja0dJT0xIQTgxTmVIOE5tUUl5d0FuQVExc0d3aTJUSTF0NGZiRWs4TzVKNnNFeDFTMzlMS2pnZ0dOWnhabjdveXV6U3padVQ3OTUrZDZMb2QveHRsam9mNmFYOE1jUTNKSjBhZTlsR21FWEpISUxERFFmSkFBSnliNExVZjdOblp3TXRLNFdPRzhSQUhvS1JJSldoYTVLUVVrRjkvSW9FcTNhdng1czczN1htLzFmMW5Xd2taZlFGdDY4a3MrM2ExWVNkQklwbUI0alczUVcwd0ZvRUt3VXZvWkhpSTBrUGJFa3ZGSWtFalNBaFNlQlRGTktPS2ZVOHF5S1Raa0pBVDRYdmZ6VkI1Q09KVGdNQkQ4eTN0b0NxQ0VIRjZJQWlZbkxVOEVCL2VmZkZOdUxjMzlwMXBMSFh2eFpKcjFUOUdxaXFXSFdHSkQ5ZklYM2xPMGxKZ0poTHowdkpnZCtObG5uei9MK3RscnNhQ2tsL1dUK0tEOXBxRy9ZajhsNmlJRklrMnA5Q3dWZGxpaWphVEFURDV5MnJxWVhWMlFmLytQd0FCVHJVeWEvNHp3L1QrN29qU2Erak9uZWx5WjRXQkYxVVU4OUlFVlB6bWJCeFYyOUdTZTM4SnFEN1VDRVcwK0JIV0NQQWJqOWcycFh5OHljRjV0T0Z6K29xSkVUNnR3bk9YOHpNZWhTcG9TaDZFeW9YTXdJOEQxOHArRE85Tkw2VmJNdTJXR1JNbXFYdHlueTJvZTFLMWlUakNuK2VZNlc4eFlqTU9SWWFXOFF0enJPUkd0bXhYdGpHK05WZXdYcHl4MXljaVI5cG5Oc0NIMjFrL0o0SUN4MENEeUZqUW9NMkk3Qi9yU3krb1dnTmdZc0d4ZCt0cW1XR255K0ZtUVpyQmp1dis5dGZscG03TEp0WEgyK0d4SDI2THBoL25mSkJNczJ2S2pvLzNWYXF1YTRiVzlRMGxGMkZ0RU1nV2NLL2txRkQ1czZTUWo2VFRBYW9rb0M3dnpUVndqSUJjdUlWY2VOWHk2eGhzdHR3NFRkVVVRbGE1VnRZNmROdVpRL0pJS3A4R2d0MTNWTWgxUFNob3RHQ1dScW5GUE9sYmhVUXFmUzViQ01DYlljQUl1TG80Myt2SmJGd3VYVktmQlRFMzFyNlY4a2U0M1d5d0dOYThQOFBqSzlLcmJsK2FjQXUrN000Z21nb1ZrU3VWbWhVc0VxZGRac2tDL1BHTmdwazc0ektINVE3NW5SQzJpVFFzYTYzRk9oRWZNaDYzNEhscCs5Y0JOOVc3VXdCK0M5ZUZLVGlpMjAwNTMrM1hVTlB3M3VDVi9kVDlFbjMrS2RiQXBTS1FETDNsWEJYK2oyeDBiZTNUSFdNbFFHQTZraWc2cmlFU2lFWXVvMjJDOTFTL1c4ckJZOXpBVU0vdUYvL24vSTBvRHpoLy91K2U0di9hdVdwbFU1M0NqekpQcmd4c3k5VDJuOUN1YW92NjNZUnVKSVlPZ0QwRytGTHk2OGZhOFhMTGNhS1pjNEpVMi8wMGNiS2xtV2NqbzcwZUpxeDlYZDlEdlFuNlhSQUFCelpLaDJsWGdNeFFESy9zMTRlOGNFNU5ZNkZNb3loTHlqaDAycWNRaXBXdDB3elh2dXpob1ZYOXFkUkVnaDl4MmlrdHVaWTloOGtxUit0ZlFvUVNlc1pLK0JVNXdORmJLeXpVWTd6WEpDU2o3NHorbVpjOXYrNXNiU09NckVJdkk2UXp0ZSttQWNiOEp0VUtQRjM4VHFoMUxUdUQ5ZlRmNmxtSHEwZUU5TXRsTmgzZWtwVXdxcS9seFBwdlVpWUZldkdwNlZscW1kN3RTMkREcUZqQURBa1RldlJVZ0FsbFNKbTA2L2czNEpoVXRQSGNGQ1hRSFBFa3dJdDMwLzkvU2tza3pMOWw2Wk1JVU12YkU3LzVzVjY0WTNVbE9BMmdRZTZEZnhlem04MWh0OVRqQnR5YjlzQXJzVncvNXVhbmpHOTIxSUV3cEdVZUwwVDRFbDR6aXA2KzR2bXRxR2wxZ2Q3WGpicEhobjYxakVlYndpV0RETGIzVnZ1Ukw5bm03ZEQ2UDZLWEF5Q3Z3dXlMVUIxVlVRNXBkNTJmSTVlUGRmYktoVGtpU1JtSlBaNnVWMVA3enZvK3l1dUJ4M2dkRCt5R3lKR3pkNUt0OElwMUhSVkdSM25XVHdzTjJ6emNhaDNWRk5nWCsrRDhzSG9WYnZ2NStBOGN3OGJPNlRNUFN6N2YxSzh3cTRYdFRuWFRKSFV5T0pFMXVYV3RLUytmZ2ROSnkyZ2p6bkZaS3p3NzZEZkY1dWlVTGtTRkN3RG0wTjdUZS91K2wxSFNOTUFiaExVZFppV1g4YnpHdDdESnM0bHdjZ0trSFJLVWV6Nmx0SGE2Nm9NenkxNGdCdWFDVFh1R2hqSlZWS0V1RVZHUlBzMzhpUGJVSGVJbTd5NXhiMi9OTWJqMHFGUzl0NUcwdW5namFvKzQvZy9nSm53WWpFajBCWGFRUWo3enVyK1o1MFA3Zm5mMmh2R3JNLzhGM3FRMjNOcE9oeWtNb0trNUphaDVZNXgvL05SanVZYWJveHkvSUMzR1J0ZWpCdFBNaVRwaFh0dTlKSXJpTk9pZERMTkRCSXh1YW5mN3JWK2ZPMzdXUFlrL0VBUHNvWXVMUU9JTW1NWnA0TjladHJwcjJVL1JhN3Vld2lwblJUSzVCZEZrUnY3VmZkd2ZNL1IyZENuNm5sV0paSE5aTEg3d1NqNGxUNWx6YjVrWmEreW94dFBRdEFwd01COHZDS1lGd2VFK1ZGTVlGOHVFemZ1ZmFYelRGTk9EUGRNYjVRS2hGaVl0Mm54MS9ZdHEvNTFneVN2aTAzMGM2ODAvSXM3ajNWanFkYzVYU1BoK05pTVIwL3pwa3VWcENHMnVqbTJMUUYyQ0FDaCtadGpvekJIcHdCNjQyWW5NYzQyMVpDQVRGQXdDOW1EbGl0RElBaEtxQTRWcSsrYnVRSDlvQm5hRUJoRzVNVUFaUEYrVnpUVEJtQzZudkVwY04rYUpuY1Byd0U0ZmhrT0tGc2hkS1hhNFA3YUFaS2lMYmkzWTYrU3hHVVNmZFhKTjduZXJlMkNGbTRCcTZqWDlTdkNCRDhvcWR2MCsxZmxJelR2L0MrSSt6YkJLaHZmRDFuRVRENERiVzV4UUJLRWJrcVU4azVvQ1d2VklxTkkrcjBIeFRha3dOTWVxUUZLbHZ1L2pjOFViQXZ3VUlqRnhJWTJRb1ErSU5lRlNyY1dUVFJRYU91aUVtelJZM29NNXUzUUh5MUNhZkxtcm5lTXE5K0x6d0FWYlczbU9aeUdBT3EzVXY3T2ZKc21iZVMyR1RDMk1TYm4remZSKzh4bzBkTXYwRlNiZC9qOURvSndGdUhjaDVCaWhVNVBMQTdIdVBjeFQzWWhmRnNWZ2Y3YUhKeVA1WHUxem8raTZlNnBaWEVWbU9VYTdRN0pvOVp2bW0zd0RHcjVZYmt4RE1oMEliTnVBSTVxcm0vZjloeFBobVJ6Lzd5S0NkNGJ4dXZUQjBidnlGQ1RQN3JzRmNDcXlpdWdGclpwcHhSMHEwZnY4S0lPSUUxai9YOTVudE13N2R3T05BTWxMOVdaUGR3Z2wvRWRsQVpvL1RwZmIraDBmeE5mK0F0QTUxcXkvNmVBeExKUWlZYjBPbHFBTG45UWJ5dllTZ2ZzMFVraHhhRHF1a3VMQkMwdThENDhQMDduZ0IvMThKTHk3Z3plVlc1eWNFRzN1MUhINVVpRTdPOTVWLzA5c2ROZ0h5L29ZQkNVVDlhUG1JNXMvVy9vY055OVAzOW5ubVJiVC8vcGRKcnVIYnd4aDNjTlhtWnVndTFXMEozZGtJOGQ0NVM1UlpuREc1MGJRSndONEZZdnN1TGdnTGpNdjdDdGVyeVVyVFBqZEN4WG1ZL3dlby9UUTBlYUhKejN6bTBBa01lV3l0U3hjZFVTN2JwY2F0bVJac2xEbHQyMStoL2hqZThDaFZWeTRBTjc4MTVhV0tNazh4SUk2U1lBbis2OW9Ta1hQU0RoRmErdHl3eExFSXNsVXdNNDhJeGxxb2x0YWtzQ210WDhYVmtTVmFmQ1BMOHlmdGx0cUFUOGJxZE9nQmV6cWRPY3Y3Vmt3Sy94dlA1NHFzazByT2dYZi9heVpPYkZyMDAvYWRMWjdSN0RWblRvSjFOUS9zOXZkd2NuMm0reXU2Ly9jK2Q0M2k3aG9XYzUvTzBHRzNmN2JmUG1icEw4N3V2NE4vTEJ5ZzAyM2o3YTNIMjlZejZOUC8zLzhQL3VmcnVMbmRQRDdwamtJZmdnUjB4ODk5dGR1c3R5LzIyVEtiSGo0MCs5bmJ2ZHZQMFI3djZNUXZUbXZCVi9sazk4WmIvODdrUnBtR3p1ZnJ0NzI2UzdMTXgzYjhYZDF6djRPOXZ0MzF3eXlTaU13eHorRlc5aThnZ25oWGYvd1kvOWU3L0p5SGR1dXNkZndDeXE1MWp1eXp5OCt3ODhtdVdoZXprdDhqbjl2Ni9NSCt5WFAxaVlRTDVKOG5DWHdNcTh1OS91c3VZbWpLcE55RGJ1MnlaZkVEL3MyZG44anVodS91ZTNPK2Y3OXpBSjgrTHU2Ly9ndjlJUXo5TjdjOEprdFhGM2laZmRmV1YrdTlza0RvbzIzdDNYL0cyLytlMXVjOHJmbk9tYm45MTkvZC8vaC83NW1CeklYOUVPZjA0ZUpLSHNGWW5jbGgrK2JkSW9kSjNzN2l2Ny9pNk9HR1krc0kvajlqNSt2cWZiU0FQRjB5VFo1UTdlbjR3c0xzdDNiN0MxLzNQblJrNlcwUTNCR3hTZThiOVljbUw1Mno3TE45NjN0OTBwM01BU1lXY0k5WG03MkFrVDhqTmFMYXg4STMrbVRwWWRkMi9lTFB5K29RUUhtNTlsNFM3cGZCajZpZEw1TEkreUZSd1Uvdk0vdjkyUlE2S3pEZVBHYlAvLzdMMVpjK3BJdGpiOFgrcTIrK3VTaE5sdFRzUjdnVEFTa2dFYkFacHUzdERBUm9JVTBFWU00bzN6MzcvSWxaa2FHRFI0dTZxcnovRkZSKzh5b0NHSGxXdDQxdk5rczR5LzV6bXhnN1pML0VYM0VLSVlQeDBaNkhSazhiUWNkcjRUTDVSTnZQZzRPb2o5TnFkTlNlNkVYLzFEMmU4UGl3OXl0MFhraElpOUN2clp3NXN0dmNIaTR3amZDK0o0dC8rdjMzOTN2R2p4L3gwNTRSL09MdndIV3NUN3hjYjdTSGJ4UDdZZnk5Lzk4R1Bod2Y1aHYreDEyWE5zbzUwVGs3djRpelBaOWxHNDZXYzM5N2FiRGZ3OEc2VGNIK2xMZWg4TEoxNzB0SmQwQmFZcjk2ZUQ5b3UvL3hiUzNiVU1QTmhiL3VJYytqdjhmLzkxRlA3eDFLWTdxMkpydDM4OFdwUjhjVkcyQkxvb3IyZjNhZ3Y5WE1SZWdGZGNBcGY2V1BoNGF6djVILzM5dDgyV2ZnUG04NE5OWXJEZHgxMFVPbnMyMVhnMnRPMGhocVh1WEcrRDZ4SFpPUitMVGF3dGZyS2x6b2JvTi9yUDl3TkM1REhvOWVtNnYzdjFxNTNsYlNNMzNPVHVkbjMzNjNFSmMwc3Y2eExHdDdyK0pYTGNCWUs3L2pjZUduOHhYU0JZQytSQk5sdTZzdW16L2VZdmtKT3doWnd6aVBpdTI5MWlzdy9DbjNGNmRkWXVBaStKMERodHVFeS80ZXpDS2F6aS9zYmZiY05OZkx2bWFsakx6QmdLMWV1T2I3ZCsxTFNHN0ZUNTc3Ly94c0NiZEdVNWNXcUpvNFVmT3ZDR25yZlk3MGRiSHcrSXRuQjg0eU9NRjI4YkR4OTgxMU5hdUFRem5SeXhuZnZkd3FOVHN0djZOeWFZSGF6L1F2aXV6R0N5QmZEL2Zsc3Y4TE96ditNbG44MVJ0dUIzSCtIMkk0eVRYdkhCZGgvaEVlLytManVmbCtFKy9ranlPNGhoaU9DZGR5RiswN2NOU3RJNVRXMXA5cUxwekQreUtLWFR1OGwrRFNkditnQk5aMTV1TnUxLy8rMndYL1RQNFQ2RzNRT1ArdC9zM0VuTmF3K0ZpdzNiMWZBWGJZdm9hRG9IUDF4c3ZLdi82dTdKYjdJUncyZlRYdnJZUm5UUVVLZ3RpS1dmZjRUcDN4YWJXUEhwdkd6Um9vZC94VTZ6N1k0WkxuWnllOTcya0Q3WFliLzR3TU9ZKzgweFhKd1dIOW16bmhZdWV5eFlJR21GK1o3ZCtMcnRLTWlOOTJLOFJkaXVrQjJCYndqT0J2N2x4d0V0OG45YitOcDJHOStzZlh6NFIxQXRod2hJV1h0VTZraFpiWmNLa09wMGZ3eVR6cjg4b1hNWW11T1ZJK3V4TlcwZnZjZzcyZ00xc0RlVGVQVGlIZFBmSmNxZVNIWUJHVXo0QnBKZkpJT2doS0JGR2xxR3RpWlNXTzNBbGNRRUlxYU50clBOVWZnV2lwRUYyQzd5WFcrZ1FuTU53VklyUDVUQm5sYVRWRXB4Q1g4TFFaWUovN3VuWHFBN1B2TENJZjY5TEhGQUxCTENaNHRYS1E2RzVrNGM2dHZUY0laOFErakhpM1UvTmxiZCtHM2EvdmtXZHJwRG5mdlg2K3g1cld5NFBZMFdRMEp0cVU5ODQ3eG5XUUw2UFBsN0I2U3JVdG5qNXlONDZzZlA5OVBNcmc4Tkw2dnRjcEdvUlBZR2ovK0dTYkRBOVU1QUpXeXFCL2dNUFcycC92THZiK0h6MGVDZmp1L0p1S3RJM01mdzhyeDdUeWJoeitrcEhTdUdVMzRMeFgvbTU4WnJhY0RXb0lRbmtGbnpBZnY4QkorWllRQUVTTjdsR2E4QjExdzlyeVk5MFg5TjFyK3JQYlV6WkNMMkJDTVMrTDN5dWJDTk51L2l2MHY3a040dnc1QWpQcnRlZ1I2dlpQeXk5OHZFNUhXV0VhcjF1OGcydFpVRGF6Qm93L2huRkhmNTN4NUoxWGdTRGpQaC9pYnJPSDJ2cSsvOHMwRE5CcnJaZFo2YjNOK05PaE1xZ2ZSVjY1RE5aMkpUckRsK0I3YmVINjlQTlVmZXhMS3gyZG9HS2JYTmVPc1k5dTAxSXZYb0NtZGtHVS81ZWJscUd2dlUrNlZ6bHQ5bk54cXBOOC9USVpXUUhsdzdzR1Z0QjltMFNOclBiMjFSOWI2KzBsKzkzbjhXYVl5Qy9lRkFadWoyTzZuOTNPVDJTSjZXK09FN3FNVTlaWFFTL1AyOFZtN1puT1orZTdUN1YyUkVmL0M0MldiQWVaRkV1dGR2N2tXSnE3QU5pUWlGWk5sNzVOWlZ2bEV6ZDVhVW5sZHN2TmMyNktSMkRwWnh4dnZ1UklpUGRMaTNIVWw3VDVqbjloSGc4QXJmV1JUb005VU1YRjlyVDVCeDhTTDk1TXBvWmQxWko0N1I1bXpROG9ZNWlCMmp2WE5OUGNiWEhBMnU5L2hOZjlUdDJvdzZSMWZXQXpmTXJRWHk3SUVub3huVnJKYmNTRHU1QWpyNGcwYlh5RmVhUzliODlYUHJULzVBRFdpajRSZmJQWEp0eldnTG4xcHp1WDJYby85bUZPZjV2WHR5cHYvYjE1K1dXQVk2cERUS3QvTzBjemNhc2dVOUlXUE83OXdJeGI3QjRYdWRzTDEwRGVuSk1YamlVN3dzaGZGTDkzVHp2TFN4SkVWMzNaNlZvU3QwOXJZaEhXN1dXb1oxRll1RWtvL1BtbUcxWDNEZi84cmJkakkvZTFlNFovc2V6NDAvVUFFWlpCTi81dTc5NnB3M3BUNGgybU8vT1JnYXRqaWNXNGMzeEgwTWVmaWIvNXBNYnZmVUJpVDVBbHVZMy9vNzFUN1dKOWMrbmZ1SHNVUGgrWGFMYVA2Sk1WZ2Z6R25zVGpsK29FdWk3eFRqaGZ3OHJseFp1bmdjNlFsN1BQL1h0TlVGb3N4djI1bjZJam44K2IvYlg4OFE1QTNQUFhIdkdPT2dxYzI3OWY5emxiUkdzV1BidGFiOGoxR1BhNXZUSVAwM2puc2hIc2F4c001ZHhaQjBEQ21LWTFaMjd4SWJsZlp3SlBYakhOOGNJODBNY0h3SG56ZjBVNmEySWExblFudS9hR1Q3ODdUOEpiSEYxYlArTVg1cjRkcVN1N0YrT1k0b2k5Y0tGZHYvNVhzc2o5cXNGV2RSMzJveDBCSnJEaWlCWHp1RGIvMENlbTM5NEllL0hCZW43OHBzYmk1V0F1S1FmLy84YTBmWGtIWnUrSms4SDhueHZVcjdPTFZ4Nk5yR0xYOFlGL2ozeCt2cythN044K1Y2T1pDcmVjcVQ2RFRNdTJuUDFNL3lGNWYrZnRUaXRrYlM5c2x6OHY4Y1RVK1huMVAwejFHTFcvK1UyaTUrTDJ2S1I1TXBMNXZUTFhrZm94L2I2MzZzclhiRUw3dGUxMVQ2ZXlhanlNYnpaY3liNWdaZGNuN0VyaVB6RjNPNi9wYzZPQzl5ejhqOU5DYTNQdEVtazFuOTgrODlSaFJwTlhJTUcva3lpcHZuajZtdnk4ZGIxeHo3cjlOdE9nZW11VDhQWDdTTzNadUVGZkVmTUlWT0tHbk9qVy82NThlQzJGNGVQUUdZWjlzTjFqaVRVS3FmUzZLL3M0UUEyUU45YjAvcit3RjQvd0YzaDlFNU5MaFhiSmxCMzIzNWg2cjV2dlZWUUFadDlwbG5wYitkMk5oSE45cDM4cDdvNE12NnhqYVZrTVN5NkpERnN2MDlmZTRzZnA1OTJkbUViUkxuR0dPMXFuNXlKNWErK0RMWXRPcmZscTcvdEUvM3l0N2Z6eWZtUGkvUEs4cUVHeVovSGxYRWdLRzEwWGZ1UUx0M3ZwVGxCUXF4VjBsTW01N0gxOS9Kbi90M1lzYUtjZmowZU9UWERwSFJJWDZWeXpoTGhxd1doZTdHc3JkMkpLRWtIbVg3c2JLK3BkNUlJQlhsWjY3SG55SzE1N0NIRWorU2JxNXRKRVU3bnVXbVZMODh2dFFTNEx2NHQ5ZUNLSFB2amEwdW5nK3BMM21UTThuRkY2ZmIrYStWZC9uTWUrWGpKMVBmZVJISkx4cUpTc1JPZXFwL2R6M1d5ZFdRbkI5bkNjdXlQTXFkZGR0TitaM2dkNUYrSVA2KzZDb2JQOEIrQmExUFJtNUxYZGxUMWY5NTc1MklYUThBYVZzL3RrUHVodGh3SThtSTU0WWtGajVaaHJwejRTelhMOFRYeWFPRFZmOG16NUsrVDR3VzVoZldrNHI3L01NMjBSNzdycitjeTNrd2pvNmd0Mkh2ZjBGOGRDdHoxaWlYeG5rYkl1UXhKeWptVDU1cEdscjAvak56K29USHBDMUJuTlZyNHVOMERtNUV1M3p2N3RtNzYrYjZPL2s0OVk0ZHFSakRYOHNSVTMrSUNIelpQWUpOb084T01iUk42cG5rakt0L0pxYnZYWFltT25keUduazdsdDYzNGpxcEZHK3RuR3FOOC9XdXZHcURmTjNuNG1YYTBhb0RuMUdUOVV0bFo4dGp5SWpmdWVzemNpT2ZjL0M3dkVpZnphbVg1VXd1anVFZnBzYlR2OTJ2OVlReC92ekxjNUNXY043aGVHWmFzWGFMdm95UHJQVjQ3eGpBSVZQZnZoQzc5T0xLQ0pnN3Z2cGR2QnZHaDYrL0IzMEg2TFJyc0JjRXg5QmJySk8zd2U5QVZoWHFBdlB4M2pKUTNPQzN3RkF3RWM2QlEzeWplbk1iU2J5TjV5Y2FOM25PbFN0TE85Y2N5MTdVaVN0cUZ6bi9TYUgxMWZFS2hLOU03ZWdJK29IT3picnczeHY5WXB0NFhkbkhBcllzdlQrYTJvYUcvZE9WTCttSjB5UzJOL1UxWHN1V29Jc2U5M0JkNStQSE1wdVI1Z24vUTNQdGRldWJWelpCMjN0ODg3UEZFanF4aGRkR3MyY00vb3o2ZlZsTjVacE0raTh3MXpFSW56YkVuQnA4R3pDbUV5bGUzTVdDc3J3Z1lJTWE0azJKaU9mbExYdytQc0JpSUc4OUZwdmxKOC9SQkhKeCsyWnJtckxaVE0zeHhUZjA1TFBZeDd4dzdYL28vaTRLNS81U1BBaHI2c2JmSnB6SWQyTGQ2RS9CSEpiWjVwUGJHbk9FckovbW1QNkQ4TUVldHNzdC8raEYyb3prNlNkL1RReE8xUERzU0hNVTYwL2phVXB0TmEzTC9QdjNLL0hoWm9RenZQNjhReStHeHJ0eVBielJuWFYvY0Z1cDRFSzI5LzZ0YTUvNkN2MkdheVhTa0N0TDdjYm4zS1VmditrOHJUUHVzanBqcndMclhsQUEvYy9NQjZXS24vOE9lNXR5dWYvYng0NHhiRFU1S3duL2ZQMWFIT09IcjhpZFBhd0JmVEkvWC9YdVJheFhnN1h6VjhOVTNxMlpXUUxnQU1hdW9LSDZzYWNLT0RJZGRBajBkNGgzOFhzZzBMUXdQZXo3elBuQTNheEQwL3o4MldNTDU2TjFwNTZWWDBQNHV6OG5PMEp1Ly9mZmZvYWsxUy9seHZVWDU5OTN6bkt4LzBjUVh6SGlIbDlEc1crYnl6M2xjMWVBbzd3bkpyYlJYdHVtU3RncHpURlNCdms2eE5OeWFrNldhYzNRSEMxdFExbzVQZkhvUnZPbEx3UkhUNkRNZmNEWHExMFVHUjJVWG52cnkveCtHSGIvTld6eG5kNFNXRVhXdG1IdjhPL3dXRnVteWdHVHlld1UySEpuUld5R0NMOTdYMjZmbllFV3V5QVcxOTY4VDFYa2hzcmZlcXN6TU5zbzhuZ0xHaG5tcEtOc2RNNE91U2RsOWZUNkx2UElsL3VVMVlnTC9RZ2h2d1ZzTHlIbG5VZnVCdi9HMzlrRGJmdHVhSWhndy9tV1kyaWMwNE43N0Iyai9hRU1WT1MrY0tGampJOXVxQ3lkZ1lyc0ZSZFNWcDA5M0crQTdlQVp2Vy9pZjFJZTUrZGhpLzV0dVgzMldscmJsZWQvNjYxMlJQUjdBTXhFZTdlbHhMUnZFcjJGNHQ0eC9LM2ZFOWVXcVg3Z3RXRkZuZlZpS3Y1VGtmbGcwYVBQOXJKZGpsWnFZaHNjL04yTC9KMEwrQUJkY0hwaTRKdmFVWG1obnc5RXNORnU1UDFRWHJyTEVmYmpaL3VsSFhVT0lLYVAvM3Y2ZkI2dTVrdXZoWEM4RXc5TmZUZnNpUmZMYUYrQWx6eEMwVnNpSHYxSVQrem9mUFFUdnVWRjB1a3RGQU4zZzFxT3JDZjJWT3owb3VVWnZ4ZGN1OGRmSEhPSDNzTHVlYmpTNmJPZThaekhqcXp2YkNIZ3lHY0tqOS9UTWRvbjM1enNGVm5sL1lGMmRQRitsdFhqZ2x5SFBMK3NZajhXZVNFZnVxM2xQNVVCbVR0OG5kRkxGNzBsWW15WjZzWXhudkM3SGtia3ZzdFJyM3YySWoxK1M4UVQyRXFqdllIK2dmUzU2SFh4R0pyaWt6SVlIMTBaclpXK24xZ21tdHRtd0wwbFl1aTJWRkRxOUNKcDdaajY1UzNzOHQ1ZytVOUZ0bzhnVENpakF4NEx4NXpndlJuNnBzYTV3dE55a2YwV1B4ZStYMkFKOGNhTE9qeXdPZlZHaWIzU1Evc0ZYd3ZmdTVPOGhkMlZIZGw0M0ZlK3FWN2NGajRmeENQVXNFMEZYOThGMXNBWkYxckdHZUYxYmVKMWtzMTM3TXA2QkhQY2UycU42YnhiVVNjaExFTm5aQVB6a1haYTlNU0xLNXgzZHErN3NsOUdGendmNzczT3hSK2d2VDJEdlJRNHhoUGVEOXZSclAzUFJVS1VaTjk3bmUxbzl2UmFFRTY3M3QrUmZyQUpCL3Z6a0lqTS9RMy9EdmIySmk5MnRpWFhrZlhJTWRxSStHUGppeTkwRXB2YUVMQVJKaWgxcDNZSi9BcFpBZ0d6VkxnTGpYZTI4QVRzb3I3OHZGUkNrZlcrNW5qUXJlVndqUTUrSk8wZHd2Nzk3UFhFbmYzQ2hhN2N3V3NvdGswMUFRWW53bGJhVVNLaVpxNnMycXE3SVF4Y2hNMnFyYWM1VngxVTNVOCtmcWVwZVBSQ01mY2VUOC9EVnZkdmhmRmFuVW52SzlpcjRJanZEeGlibnJLMHFHTHgrMVNGTVovanYwdjZkQWJYVnY2R3o0QjMrUnhZa2I3SGE5QmJwYzhlRWp2MDRMbG1weVB4NzA3MEd1amdEWFJPa2RINmZRbzlKNkM3d1d3bnU2WXlJTm9rN0hsMHNBMUVDK3FueVlYQXZzZnEvYkxFK3pJVjdwUjFEbXh3OXYyUWZXNlo0czZYcFQyMkZlOVQ5ZUFLYmFTRUl2YWg5cTZNN2VMNDQzMnFVaDlHb1djbFhqY29BZzBwSHA5YjltN1I2NFpEQVY5emlmZlB5akpPUnlVRW9aanpYSlk0QjcrM1FkN1ROVHByL0R5MmdkZmpLUVQyVk9LSGRKVHc2V1BTZS9wUVFwRnpUQTMybDJGMGVDOFVFYW1Od3Y2Q1hPMndKeDdjMW1TNUlKK1RPbDF4VGNNWno5YWJHM1U0cFpkZk8zekhNblhPRmV5ajFkSXYrWFh4dnR3dWxaY3pFek9OM0piU3llTW1sVlY3a3E2cmw5TDV6SzIvYkU2enZNQWtWQWJnTnhXdkg0cTVIQTA1VXdpcjF4bjVzQmZHdkxmQnZ0RWtMbDZMemsyejkweHRwV1BnTTNuTVd4Ry84M3Q4dWhiQko4RFAzZEpEMTBCNEQ4NGN3ejlnbS92ZTY3RGYvNjIzT2gwaGRzQjJhOUQ5bTRidEhaeTM2T2lieWpMM3JMOHJmZW5pSkdMZ1VnWStOeFNQTmpDQ0Z1d0YyQkF2MGtHUHpERW4rSDZuZDJMbldvNnBiWlZldTJjWjQ0OFp0djhKM2wvbjAvdnFIQ2h5a05pRzFWRXlueUI4ejlrbXkyZ2ZmVGxBWGlpMkxIUDlQQlQ2ZjROckY5ZlFzeWVNRThjVXVmZmxidTBLWTk2RldnUGdWR0tQMzUvTWFSdXZTUWxZOFB2bm5kZlNrQnZweVd2UHYvaUdHanZtWkRQc2RiZUxoREhiVFpZL3ArdmwrK3lKK1B3RDBOdEFmcTlOeDd0Tk5LbW0zYzdqejlyWVI0NWZlK3ZsTUhsZWVuSUFmcUFqNkcwcjZnUWUrSC9TR3E4ZFpVQjZSUERheExZYTJJczNFbStiYW5zdUVMWTd0NlZzVllHZC9kNXVHR2s3VDZCeDZ3dTNKTXplM2VNd0lkcERKRDRVOFZyOThCTHNnNTdiaXR3NVdNTDg5ZWQwL1lyUGVZMncvWThjYzh6WndDcTMzSGl5dExITjhkWnRlV3hNVHNCMkNOL0p4Z1hIc1o0QS90QmE2Vm1SSXArUEZtVThIK0oxTDNjQ3U3ZmN2VTYyejhQV2VPVkY2T1Mva0xNd3oyU2RuWDlGY2MwZXpMR0diQnhuVEx2TXhoNklyNXQrUDJOU25FSk1FNEQvT2hCeGJNTXBQVFhkQThwQU95bzlaZW13WERYVnpsQUdhdUJHUGxKNjdSZFhhQi9JV0t2QVJvbjN4N3ZjVC8xWi9PeERsSjB2Y3dGdDNCQ1lOc2s2SjJjZHdmbVM4ejk0WDUyTzNrdjdXamowVTJOZ3l6cXdTdzZqZ0hQQkxoTlIxc0sxc25naEZWV2x6eGtvWU1QNW5ZdGpwN0l4dVdPZjNnZGRZbnVpODlFVzBHRm82SWtYZFJKc0IzR2MrejVWQTFmV3NaL3hONTNvSXEwZ2RnUTJjejl4aGZaR2tUc0oxVFZFaTRFSTUrRHd6dmk4RTEyM3BXc0FReXZZYUxjMXh1OFVFR0huSjJvejJoUDhkMTFYUi9nWmNaeWg5THJQMU5iREhuaWZrbnF2S1l3QjIvYU9RRm1BUE50QTIxcG1lajRkZlFIN1EzcmlHdWhnR2FlbEp3Ukh2elY2SGdyRWg2QzJlT2R1Uk42bnZoQ2MyYWhEcmtmUHVPdDczdlVMMXZCWkxiL0FGZXdJdnpzK1kreW9zL0xORVQzSDBsZ0Fub1haL3FGQjVnaWYwVGcyZnArcXpNNkY3MnVJN1hidVJrZVB6b1ZmWFo5bWE4eVQvTUdvM242bCt4VGJGK0pIZ2Q5M2VrY3E4Z2Q2NG9ZZ1N0NTJXM2lOWm11WXJKM1BQeSt3ckVjZHdUSk9UZTBLdGhXY1k3UjVJcGplRGNGK0FBWmpzbFJXejJGbVg0aGc3eENOVjVCM1l1ZmZHbkVRczg2MjRQTytEM1RpNzZmMmlNVElycndHZjNnWU1yOTBYZkNQMzNzZDNxMjdmK2orb0xGazZqTTRNbHJic243SXJkL0VOdnMzNjNaaTZwd2pxY2libzM1K3Y5VzRYdUFOeE1SdDJhQVg2b1AyRmNRTEoyK2dIdjFvSGw3N09YZjhtV3pNWjZlanRkRTVYKzRjM3BmYjU2RUE3L3MzV0RQWGZvVk1lbTZCTDBYZ2lTYnFWUG5iUkFEbStYMW1vMy9oYkJJNllUMmJURzB4N0hQWW44Ui9lUUZmbFNPNmdRaDAvMnhRZjJobjZ4NkVxODg3ZHNhK2hkMW5TOEIrT29rM0ovamZVN0pHeU45SkxFWFdZQ0VleE84UjNnaDYzOGFsWU4vcnZoY2VUL0RmQjZuL2x1MWpZcXNsYjZPT1BhSnRScDZ0d1h4cHdqUDRtUkFyNU02cno4eGZYaVBMKy9Bem5jdE04UExpTERieHh5SDZSN2o5djU2emM5d1FoWEY0bzU5MWx3TmRsazVPVVZQa2tlNEc3N1cwbzZ0blhiUWFpZTUzRDdpcGl3Z05waGxUVkltTWJVRS9VRTdvMERmUUhySVpjTzg4VDd0MUdxNlV5M0RWelhOZTQyZ3pzQ0swZDB6SWpoZFVQYTlVbEY5QnZSZWVRZHlrV2d3bDMwOTVyclBuRG54WjM3Z3RkY2MwQllBN2ZaQnBnMUFFY2FxcGxIdStOdjBNTkFDbXFlNUxoaFpmekVGemkwYkU0dDQzMWNCOTJTNnZFZVgwT2hmSGFHOTg0eHg0cStKM0ZoUGczZ2JybmRkMUFtK2RjYVJ2TWsyRXE0b1BkTkxpMDk0ZDZIR21mTm1ORlhsM2NRVzg4eUZEQjdvaC9nQlVkckdsUkc0a2diZk9zdUtNMDNzT0ZsTS9nQzVGaHJhR2svNHRGRmtWS2RVVGNqYmpvNHZFd0plWFA1UmVtMnFTakE1ZXBBZjJZSDE3L2F1L0UwdThYYVlWbll3M0hCanZJSHZ3c2wwT3dScG9QT2dSZ0c3R2VXOGIyb3NqUzRrdnBXdnY1bjVUb2dPeXg1Rk1sdldIaVB1SE1xQ1ZobFBsUFVQZmFLL3hOU2FrK3lEbGFFK3Z5VGpZSlhIblJtMWtkejgvZHBiUU9YZ3RQY2IzdUxsK0grOUhpRUlUNzNSemo3U3ora29ISUtjOFRiVndLRnNnNDJsWGV1TFJrL1hEUkJkVmZUV0dqanZYNkJmMG9XeFp2MWd0ZGVjTk5MclBUM0d4dWxQY1ErQjVFbzV3cGo3THdTa2hkeUpGN2hPRjB3Z3lHSWsvV09mVlZRK0tCSjUwVHZGUkxPaE5LWkFWYlhPV2dRNGtBcDFEMUVqMlBWRzVKUHQ4ZmJoNnhqN1JxRUVIT3hFRHBWOVF1RnphY2dmZkN6SkxsbUZIVU9Va2VtRTU1cXFuZkRXcFVNbkx4clBMT1BUeldnYzNsYnJxTVNYL2czbGgxd25aU2FvekxUT0JyVWZzNWFaTWtIaWNCOXJXTVVkTEw5SlBrRVhCWTBhMERaYXVZQkZWVzFyTkhTN3ZkS0pJRlBXMUdaR0l4VGl2eVptQS93WVZxWlVyK0FmSDNDRzdKMTdJdXBFdUVQMlJaeU1Wck5aa1NiTG5La1EvMUV2YmcrejF2UTRZN0wxT3hjUTJBTm13OUkxMllodmpveTIwZHd2czRReVlVdlBUbmU0V2NleTJWQndkSHV6bytZY2laNmcyVzBCY1RsTVBSMEt4ajgvRXdmcEl0UzUyMlB2RFVmcFEwSkFmNmZ0aGE3eXpFejd3b3ZIV01UVmt0VFRlaStaSGtPRTJ5RmhBMUNPMEw4T0lYeXM1dFdIdnBxcjd5QjZ3OXlibjk4MGFrRFhFTWxGVUcrSjVPTGt6Ym4zNFBWRnpucWIzWU9OZFdBZFFvU1Z6Tk5YMDhUeXYzOExXVFZycHg1L0I1MFRyOGQ0YUpReFBldUpCSldpTjV6dXlUWVVwR1VlQU5DYjNReWxqV1krcVdWTlV1ektnMmNmQmlGWTc5UXV4SDg5Mzc1bDZocktLVXYwWVkzTDN1MVBqQ1g4L3RvM3ppMldPMGQzMTN1ZVBYZ1RlY2VSZXRrdks4UGxqbUhRMmpqbkpmQzFoZkhRTm5uY2p4QzJtSFdxYkVJNHdqdDVtZE1UUnFtMmNqcDZBTmtORFNpd2gyUG15dnNJUnB6M3RCSjY4am1HOVJmcUJNaE1lWEdOQ3FxL21LQVk5bE1Ib1ptMno4NUpWMks5czI1VlBkLyszYkU2dmZzdk9uenBycjJEbjU5UzNJTmtZWWlzdGloYTE2WFh4Myt3UXNyMFA3Q2o1WHdHdGR0bmUyOXVCTFhkT01HYXJlNS9mZlY0eC9VMElpdHFRVGZhRllPZFNqUnQyM2tLMUdaOUZ3aFBZUmlmMUg0aGZmTGNUa1BnVUpOc1RTVWlSdGFPTjl3NnN5MDdMRFovdVArZWdnQmI1OGZEYVRKOG04bWNPOXN0bUQ5NmJqTS9hTm1sR2xJelJja2JVeHc4Mmo2OHhabG16clEwVnVnQ2Z4NWs2OE1BUDhGNTFXNUFCeHhGaWFOK3pNL2t6emxEQm50emRUK2s3NENpYUQveVg3UkwyNkpUbkhJTkhEOSs1Y3EzZjJGT0dncnUzWmg3NmIyOFBudm5tWE82cnZCdHA5M3hPc0xYRXY4bitSdFhjcVcxampFdmlDYStuUitOVTUzMHQwaDN5WUszY3pqM3BKdUdudGpubTNjRWs5NndxOGxyNjN1L0J2b1RuZEdYcDR2ZEk1Y2syd2U4NUtqSkJRRDVlbXlUcmlzOGNIRmQ0OUZwZXBPOXRRN3JZMDE5ZCt5UlQ4RmE2dG03MnUrUnQxS05IOWpweVRaRmJUTVdkblQwYk9WZXdiVExHSzl2UTE0L09qR1pya1dxZ21UcjJkMzZVWGU5bWZVbnA3L0xyQ1h3YzVzZlpVN0dvSTQzOUYxbmF1ZGczWFpidjBhdDQrZWhndjZ2SEE2b0UrMkFaeXZ2cEM4WWhWNzE4ZVdTcnVHd2V1dVg3NGY1NWxkOFBmR0JGWjFSL0w1TTFEVWo4S2F3Unp0dmdjVVlSMGRBU1Z4YllSdWtEbjF1KzBNYjdldXVZWGZDWjJmNWhtdVFWZGludFFyci8vSjBEUTAzZVArL3craWFvL3NkNzRONit6NjVMY3pnNFhycmd2ZUxqTlRNWVFRVkRrVHNIZXlvR2tHOXBUYkwzazlNS2M5bFprei9iU1hheEwwMm1VM0dhZG5JKzJ2KzF6dnIwUG52TEhIUDZRQTNjelpqa1B4Q3dGcFh1c1h2ajhyUEh2WmJ0RThnZFlEc29hWWxsdEM4VTJUbkhaMVhPdjRIblVRYndER3k4am01RWN6T2h5SG1SZFBBRU12NDRKck0zNmhIdlU0aFRtYjhFOWxVNnVDMXRhNXZLb2Z4ZGNDeEdZN2swRHNNK2IrNGNIK2dIVzlZVGQ0REE1N2VLYTJCckdlME50bk5LVDFUSmZFa2N2Qk5CSW42NEVmWlZUbkF0TnhSNThCbG94WmN3OTRndFI5WVBkQXpFZVgrOXRDT0VYSG15dElRQUtndDJEL1lUUVhnT05OaVh3d3JiQkpVaFErTGVRbkVOT3JLRWthcDhuaDdrY0I3NFQ4aHJqUU5iK0lQV2k2RmZQRUhhVUZzU0tITEF1NFowd0RiQ01zZ1k1SjVoU2ZSc3h3SE5RYXl4eis0WTU0c2lTNkhiMGxtK29iQ0dxc1pRNllsemt0Mkh1RG5FZTlvTjA3T1B4WUVWYXd6SGJjSElOdG9ieUVtOWpKTHh4WHFxK0UxNVBGdjhiaFlYOUgxQVNkQXo1NCtaRjRGMndSbmFBQkFJVk5mMEtwWWxlNmZYem1LbktkNG4rZThUMy83T1BtOVpzQjkxSEg4R25xQ3ZjUXhhZFlhU09OTUcveVRWQUo2ZUNDb3VwKzA0akFwalJHTDZGdmFIY014NGJpc3YvV1NJZlZ2MmJGYzV4UFJjNGVNbmM5cCtOUFp3M2JmcDZkNzc0ZlY4eE5mSDV3TDQ3WlBLZFVqUkN0aS9KR2VLTHo5Zm55bkVCbUtmTXoxdk1tM3JCdlppNTI0bXdyaTdyZGlmbE5scnRsMk9LcjdMZkk2VXJhanNXZkQrTnNlUDQ5Q211WnRySDhxUUxoQ0hDcDBEbk5rYnlPbWN2S2l6OFNJcHhtUGdHS09sUTVVaXNDMkdOUlZwdEpLWDVuZlNhOEdaUDJBb2hUYnRYSGphZUVsNnB1WE92UnJyV0JJVFY5QjRTNEM4RC9ZRG9BUERNZXlkbFJUdXNhUzVqYVZyU08yc3dnbG9EV1MxTkh4MkVIUVRYdWRHZTQxdHBtVzBjZHg3Z2ZpUitSaXl2Yk9OODNyWXJSeERva2tyQklnaXZjaFpCcmt3SGR2YmhJN0RCWThoUVVqMGwzWkxEN0R0OVdVZFB4TSs1MnFkemZhVVB2OVV2RGh5aDRkek1acmpPWHV4REI2NS9USDJGMVBmdWI1TkorOUxiVHZKVFVmenBXM3dKMyt3Ym1qVCs2ZlJhbEt4WG5OTUhTL2I1YWhpcmFZTWphdnQwa1N4T05SM3dkRGMrYThTK3pld2dQNGN2dXo4VjFUOG16bGQvNjdXM0pPVnNSZCtGdXBidlZYWmtKdThPNnYxWlBGdzNvWU9hYWNGdGxjNm9PRk9TNDEyTkNtU2ZuQ0U5dEd2M0M4aWRMTlVQZHR3MmczSlBaU0tNNDViS212Q1RLSlVYbFBVM1NnK3VDMy84SVhuT2ZsdTQ3RUczNDNVSHdvK0tqb28vWEhnR3ZwK0lrZ1hteUM0ZDI0b1JxN3dmTEROSUhCTmNXOVAyeXRYNEk2VnVkekNHU0E5eldUOVlMZWdIbm9aemF3Sy96SkZKZjlRcEtkdGpyRjJheVI4eG15TGNpeTNzK2V0MlNzeWV3K045SGRYckxmcmZ3MlQ5ZSt2dmNDZFRIa24vWTIrand2L25iVDkxM0Q5dThIMVl5UEtmdjlsZXlhSERpdVp4MWlSejRIWDB1WjVuMVRITWNHazdEZXB6L3Rhc2k3WjJWVDJIZWJYbEgwSDFtSkpmcGJFQ3pMdDRxcklPVkFHdEFlNXEyWHN0UFRRTnRXRERkMVpQT0FFaGdZZmVEMyt3emJSUS90VC9wemkwOUFvNkczSFJOdWFaM3N5dHN6dXZmd21uR0crd1NOdk0ycVFHOHpsdmJQWTl1QWJmR2liQ3V6UEhPYUNkblNBSDdmM3pURkhhenVCLzNBdGlnZmJ3RDd4ZGYzMHRMUmxsQUFhRnVxK3l0SXltVytqMDl3Ump2TWY1bFlBZlcyWnBPdkhmeGtsRlRtWXE3cjRiUTRtMWJpdlgxTjRLZGFqMC9FRFZEUkJLTk1ZZTZEeTRMc1pUNFVhOTRObkxxMG41NzVIMVBmS2F3RzFiVG5WMy8rU2ExSHN4ZGRkaTZvY2xKNHpOZk1CT2RiVlJ6Rm5UR3V3RC9PVzhFeVRoL3M3cjdmLyttbGJCR2hYRFZpZDZ1YzFzOThvTW5RaVhOZmptQW9hcTArc3dYNEI0alhkcDRCYXRZMTJhU3hHV1NGL1ZOcmJpdm1vdHJkaUdkN25SOFcrTDFsZlRYT0tkK3BxcFhsQ2twZno4bmdxNHMvZzgyNE5PdnV0RWNrMVByYWZLOGpUQy9yNjBUdzB5cDNWbVpQS1hGbXRzU1c0bzErb2MwRitodXhWUExhUDg4TzNkbmxTUEVQU09DOXc1ZE1OUG8vbGRsd1Q2a0doUGMydnQ4ZHhraFhwRVdCTVVweEVHdzE3NEt1bXYxZGsydTM1Nzk5RGhUMWQyNTVJQmF3ZzVJbHcvR0FiazcwaVMydTNKWEwwM3lIazBuclVYNDgwbEhZNjREWDVLK3VBNEFWLy9FcU5CVi9ERXg3WGVtcytCNmxuemdrTzd4ZjJSbUliWjRSamxsbU5zNjNPcy9ubUdObDl0VjEvWHZXTGJXaTl4WlRnVzcyMHF3c2xYbXNDVFBla1prUnhoc2xwNmJYMGxkTVRBNCtndUFQZk9IUERsbmowV3RyR2kvUUw3UzUrNU5NUWh0bVNHay9EV2o5aGRiODVnOHZyanNOcHdVOStmWFIyMzk2Yks5cngyN00vcHJuKzlpMFRjc2xaLytBejRuUHI2N2VRMUNVWmh0aVhPNGxsK09qbTcwYUJPVFZibXl5bmNka3VGNjNQSTlNVEpvajl2d2VmM3M1aHovN1NPUFg1VlEwZDRzVitPc1k1YkN1YU1sekhESCtIclRYNXpIdVJ0Qzk1ZjRweEIvd1I3OHBTOHZDNzNUOEx5eTRpSzJsZjl4UGNZTDhuZDdING44Si81L0xZN1l0eGVkNU9lbTNTL1RialFvcHBEMTkxTHNYWjMrTENyK3hEM1djbzFJUEcySGZNY2k4bTlqUDQweTFHWE5yY3dlNkRmL2hYd0lYUE0vek5oMjNvSnkvSjVRWTJveHptVGw4cmdLTjhvaDM4ejluZW1wTGNBam03OUhnWWlxcmZFMWR1aTlUMExPcVQ1Yzh4Z2p2WEEwdFlrbjJTN3duSTNwVmhFNWNhWmRqSi91WmZydkhpbVFJTXdkYTZMVFU5VC9GbmNFN216K1ZTM0pNWWVESXF3YWJWcllPSzRyeWZYU2V0dGR6ZzFObzV6SGFmMWVKMlhvTFBVZnkvTWJaZEFhMEZwdmhOaXJPcndnQm5OUkNDYzAwQVcxYkFjSTlYZU80c2VDNVdJeVNxZDM2UDVHeUFzWUxWaGFZbnFBdmR1eS9VbEFZcUlneE5JdTl1VkdRSm5ZMGJvUisyTVVsclBuOUZ6RzllUmVpaC8vQWdCbmlVdDZuYlZ3QzlUUlN6a2Q0alNldFkrWFZBY09SNGppUlZtdk9Ud3RxbjY0YXRqUUxPL0FGR242bFhNOHpDem8wWWZoQnFYb2tyY0hSTjZBZWJzdStrdFV2YURjczZPTW1hSmVjYjNuL3UvWHUrV0VZN3JaLzVKckdKZHUvdWQxVTNMTlR0N3E3M21kRkpiUExzeDdkUTNQb0Q3ZVJkdHNlaDRPLzhYdnZqYlRBQ3ZKMGxkR0xYMUVFdEh0YlJCdnU1S2srVUd6cHIyN1NSMit0Y0hNT0xMVk5kT1lENUduTytxYUtoSUoyY0tZL1htOERVdDd5a0hkdTlNZGgyTCtIQk4yamVhNUNkTFhkc1RUbXVkakErMmNZbnNPTE05a3Z3ZTJLSEJ6bE1LbUFnb1JhY1B4TnV4NzRHZnZRNjFtK0FEOHhzUExBcGlnRzJEemtjcjZvTlJudm9WUkNXY05iWVpzQjZXMktQS2kvY1gvZTE4SHdwRytaYktDNGUxWjRXbCs1K3ZKSTZWNHF4dnhwanhaWVpxRFJlVzQ0dUQycVFVQ09tN3hGMno1K0wxeWcydGNkLytJYUtiVDNDdG45b1FHOWxuRDZ2b045aVA4dnJWakgycXd0emVHcTh2bG5zZE0rMlJwYXA3LzI3K2ZMSEdDZmxwVnR0cDZXMERyMmxOWkUwM2xZRzR5UExWem10OUh0clY5QVpobytvQ0c0bStIY0gyM3lRZjBpeG1SRFByM3hUVGFEM1JsYVJIUkY3NWdNK2xPUURTSTlYZStVWTk3QjhOZW9WZVV4UncvcFVpbUdpZTVENjJ1QUhESHRpeTVIUm5uUzJNeXdqVmVyb2ljZ3hBVmY1Y0QvTXMvZUNzODF0S2N0NVN3dGMrZnpnVFBqRzRuNWpjYit4dU45WTNHOHM3amNXOXh1TCs0M0YvY2JpZm1OeHY3RzQzMWpjYnl6dU54YjNHNHY3amNYOWpGOTlqV1cxdUU5aldVdXhCby9XRnJjRTMvRDBuNE5MQ0p6NEVQNVBCeU00ZUpNWjZESWtpMmxuQ2ZwbHVNbEFBZmc2dlUyV2hMZGI2dEUzdS9qd2ZQejlrQUZxMldTSUt5aUFDSjBrbjd3YjVva0dxRkZ4VWhLOElQQWxYYjFQa0VjK2V3UXdZTzkwbnhRdndNN0NEbjlHcEhQblB4U1FtdEl2bml5dENCZ3ZJN3FpWXg0RHpYVkJkZ2hoWnpHWkNKMjliL0M1cHZySGhHc3dyeVpRTTZNaGthbS9BUlBNak03Nmx3ang1QUE3bkxlRWVGZC9mM0JZUENiMGkyNE5lL2JNTkJuUy9MbnpBVGlWWVdLSlBoMi9VK3hsQkhkc3pZcjJuZmZJQjZyc3VmeVZGTGdEY1d2TitneGNRZ3JCT2RDNDJ4S1J1NVltVTkyNnpHOUFDZmNMVFhoOTZmTTFJNzhhT2RnQXpjY2tZWDVGNVBOZGxQOHV5bjhYNWIrTDh2OWJpL0xFVnFJWnlPVmx4UlJzeXdoVi9CVlpKenZiUDFjQWxGYVdvSi84UHJaYjBzaHRqZXNYNHgvc0VXSWpicStyeUdjRUFMQWNlU2oxeTRDV25sQ21COGMwVVN2ajMvWlpRd3doSGt5TFFobUJLUURLUUJvSUF1R0RiZnJJQzUrV2VrWnN5bnNKQlhjK0xJRGtrMTd6dlRMd3Q0NHgzakw2Ylp1QTF2WUxvSDFuUmFIejBXdU5EaVhGK2x4Q1NlRkhwODhEeVcxWjM5dWt5RFp4aGZQT2FxMGZGMnRwVWZvdFpJU3E4OWRmVDdpbTVLellGem02TWxvdHBtTGdEY1E5YWRiSUY5aVluMHNhRStpekUrQklLTWFPNFNmRWpzQllCbTdVNFJ4bzFJTzFBa0dMUFgxYTZqaUE3b2xUVXZoNTJsTUNxTDF0U0FJN20wdkl6MGlBTkNETmtaNThEdkR6UU1KMGdQMUpFZXlvRzBtYk5BRnNjSS9tc2pRaE5aeFdqSE9QVzg0akhRaHhmNkU1WVowYi84UnRBZGxwV2ZCNjQvdG91VFhrUlIyd2w4VGZDWTZ1RExJMGg4VTBkNSt3TUY4WmVkN2pwcWlXMjlMM2R2cXM4eVh4VTA5TEgrendhZW1ZaEVRTmlrRlEyS1dnZ0lvbWkyc1M2dUpjKzlnSGFsa21tdHFHVlg4OEJJbXpUVDlZNkNxeXFXUUJBNGltbnpFQXc0Q1M3ZExQUVNyTE9EOGtES3hidEsvUmtGbmJqdHdtNUs2U2JOUDJvNFRjK3M4aWxpdHIwS3hES3VjYTBzRXkvTWYzdUxWcFk4dG9CN2FnRTNMa3lON1pMVDFKZmZ1Y25hRG56QS9MbUMrWnZDdVQ5M1JLa21xTzRSOXdmR3FUSmpOQ2drcUxLam53R1ZrenYweTZtR3YrNFRvSDkyRUQxa01BM2ZYdmw1YWhyY0dmN2JlUlAvQ1BYaFN6TXdiaURHc3FUcGpVKzV5WFJoV0pjV3d6cHJhaDdiejBuSlRXMU9la2NsVHc3M3pEejU3K0xRZm9KdU8zaUtUeXBIV2FFRXRsZHg4M0JyWkV2aUZaNWN0Y21tZWtqLzN4UkovaTg0N2ZVWEpPWkdFZlFVcWJyV2J6K1ltQWxTSjlYYlptS0dBcEsrYUdZbTlSQUpScFc5dFVFUU9ldU5HOHRDQnhsYmcvajcrZ0lmdEJFaGZIT2p2N09yOVduZHorb2NnODc5Rll3Z0taTi83b00ySnBDdFljejdvbklNME11MG5GT2t0ODR3eG5wbTJjbzJIRUI3NDgzdHJtYUt2eU54TGw4WHZyVFA4ZHUwTkUvMjd1ejhPWGNlZDFPdG04UHZaNzBHS2dJWmZFLzVlbVpLZjUzN0pDS3NuWlVDa1l1YjhFK1VyWlQyeDlyTTFBNGxZTHJLaUVvRFgxc2NuKzlVaERKMGV1MllHOGhRVnJoL3Jnc3I0ZXdwN2tqejZKVjZGSWx5ZlV0L0Y1VlZFc3diRjkyWnhVTnMzZVBjK3N5eGNXMmdvQTJYRnBBYmNlQUxhMGtHRXkyeU54cnNEdnJGTUpJUVFEc0ZTTXo2Mjl6bXlFbDRpNzFQL1k2TEVWMGNZWmlJVkFJdWd5RE1VNU5Jd3lJR3psbkk2V295bXhXYU1RNURTWjdTSk5NekphMVNHZnZRS2JYRWFsKzRRUEZqS0tmWVA3b2J5czIrVjJMUWRLbWRRNUJ5REh2Q2tEbHhJWjFETnF1SmNyd1NnemV0MDhBTklWeG9ITGlyZ0UrUHQ0djJNL2Qwcmt2SDBEZ0hLY1pYZ0VqTkpITC9yMHF0bDN5dmMxT25mVzFiMG9XQ2pHdmxJVkFDUjN6UmRDR3EwaGs5T2tJZExuV3NnOTNhd3Brdjk2U1Q4blp6NDk2MU5DNUp3ZHk0TW94MGRQUm85QnZQZHRCRmNLWmlnQ0s0S2h1Uk9IK3M0M0V2N25jQzNTLzZhK2JqajVHdklUUTQvZDF1UEc3a2UrS0xiQjNtYWQrUlF5ajF5amt5enErUlhsNTRHa0lodkd1T0JYWE05ZFJOY0xyTVY4ZlFYbTUwVWRPTk1tYzlNWHZvU2MrMTZ6Z1Vsa0tDM2EzRmtPb09BeWdDbU9JVExTaUVBWmpIY0xBQlN6ZGQ3bFJ6TjE3QkEvZzlPRWRRWElRZVZkNGk4aFY3WU8yTTVaUW9DOFpMa3gwZjZNMTVWeEllQ0ZWMmwvTVBVOVdXdkorbmVENHdlNnhPL2VrMUlmbzVTVTQ4RmFvbktqWVBzRFMwZ0ZaOUxjbXRvYWtYaHJDbkVKT1RkSWpSSGJpQ3JnTUNHbmdWeW1ocytWRjBKNEF2N0RqalkwN0MwaUFFUklDdksxdWlyNzM4K0FVK09YYnRsNnUyMjRRYVhna3ZXWHJFZTVJOWltbWdEZzdkSk0xS0VTZE52UFhadWM2YkZ0cWhzaWc5bW0rY1U1S2Y3bmdGWWxva3diMGl3eTVseUJ5OWNaOXNTZTR6TXhCWmR1TFZQbDhOcElhenlocUZiNUNYUS9rVm9BQTFxRzRNdXVTWTVkMmo5c3Fxb3RCdkVZNEVHQnlJa2Z6V1BmYUZNUVBoODVocjYzQjZNZnlrQkwvQkl3dk5mU2psNVVTY3AxTTVkejlydHA1bnY1RWRTdlVXcFhDTW5ZWTV0Ynh3ZWIrN3NtZTZZY21OWElaNzRaYXlMOXJ3WGxUVUZwN2pPMnpmR0Zna3hpdkFhaDRVTHVMejBCL2NEMnlDZDU5SXZ5TWorTit2d08xdVJMLy9RWHNMc3BRR1lpbkFPdjFkQTNsOERXQmJhZ3Y3aXlkTWtUc0pDYVdpcWd4SHN0RFVHVE90U1dKUkQ4c01nOW04VDF5WGcyYW1ZclV6QWVkOGh5Z2J0Y1hyQUNXRm83VjVEaFB4cWVZN202TzdvUlRidjJKOGsrbnVjYlBNdlgwSXQzR0lWUDU5SDBhVGsxckRUL1RDVkxrZDg3WVY4bzhZMzJBZW9BaFJwRVNvSUF0YWVVS0NOczRoK05rcisrZjVTSjQrUjhwUE00ZWVMSlhtVmplRnI2QXVJY3VjUDdQVEdvQkhzUHhNUTI3TjJpS3Y3WTZIdmFUTHEzdzNac21kcktrZlhMYTg5ZjBQMzlVZHpmNkorajN1bnlzeVJ2VXkrWHJPOWNHVjFzZ2oxb1ZEdVkzZjQyOWEyc0tmYnowZDR4eHdocTA3a1lualpHNGpGR2JnUXkvby96SHdQNis5NnY1b3pMaUxIK3MreE1QWkpJZU4vUEV6d094TUJyalZ0dVMxM1BJMTF3ekhHak90c2Nud1V0LytoRjJ0UTI3UjBWaHJ6MWx3WDlRTVM5OUhYK25wUUk1WEd6T0dreTNORTRmT2NTOHBuTFk2R2sya0RXMkRIYU85ZlU0N2V3ZS9vODJMV3FBYnhRcjN0dHZIYy9rWk8rOWxOWVRXZ1l3VnJKbndtOE54Q1AzZ2JxMHhBclU2d09ZRWJ1RXRCUis2VW0wdFl5Ujl2VWp0Rjd2RTdGNTUrOWJ1REkwdVUxODJWSUhhdlhodGp2ZGVyVmYrWU44enYrcmMrZCtrNmZlL2JVWjlxeEhMVFgwaytBNllBOGRyNlI2UkhwSzZzQmREZUtFUVJlRXFTMUFCZjc3TVprcHd6T3owcnYvdnZkUHN0NmM0OWdybkJ1WnU4dkZQd1cwaHg4OFUwUmlJYWdtWmsya2VFNUF0elpYVnREZmR5ZTkyQ2MxOHVmZzlQeXdmc2RNcC9rK3RuTFJTT3BEM3JYcGoxcUNMMXJFMjc5dVJtOTd4Sy9EelNLWmJtblM0YWRpZG56RmVvUWpLZ0ovODZOOU5ZRHdzY1VSMmZsbXoyeFAyUFlCSnRvYXRBUTVtMklRQ3FPV1MwQjdlL1ZWT29JVzFLY3kvcUxzRkVFVTJSUUFvZVd1cjZYUTdsdHFHMHp6TWR5VG9sTUZJcnpJL0hHaVRZRTZuaHR0dkgrcHhqRXdPL2xZN014RUhJQ3p0UHNIcFIrV2dOL1hEczFWVVRITWJGaGY2YUVGSndqNiszcjJ0YVF6SFdneU9QRU1uSDhOeWE0L0I3Z2R6NEkxdVNYYStGRklwR0dlWnByRWpyNkRpUlBsdVpXMUV0dUhxaEFLY212VmRTdGdDUWtKZUNETVpNT05zMmhMQXlkeTRUcUhwTUkxeU8yYUI1TDFHcmdBYit3czI0dWF0cFpReDdTT0VQdVVCbjRXemNCc1Q1cUQrcm1DZldELzFCUU16dG5tRDJ2K0I3QlpYVExZNlFjWHVOcjZnVFVoMm02Tm1mc2Q1UmM1UUZXSlo4bnBLUjdKOEM3VWZ6S3JxeGhqSW1FbGhFaE4xbC90N1ZMK3J3U3RoVjZZaE9pN1owdEE1NDdvbnZ1a0w1WEw4dFRaMlNDL3FVeXpwUnp2U2pUcCtWa0tpcTJjWTV6UXBEa0xDSjVCUENIbEg2QVhKbWZNc0xmcXNiSStpUXNkVW43UDVPcnE0c1orL3kxZlFPdDN5b2JyaHRpU09yRmJUVkovdXRoeVpya0FScmJ4Slo2Y21UcDhBZlVCUkpQRGdJZ01BRDhScmJmb1g1c1BDMXRRMHBjR1FnTWdFQWdKWjJTSmNHZWltMFF6NWFmU2VON0FYZExjemZVWmpBOEt2WWZDSmIzdElUNkRzR1FDRVJBNUxrY1kwdmVrOGQ3OWR0K2ZOdVBiL3RSejM1NGtSNDF6SkZEZmpFVG44WXhwYm9lbW1MZ2JiUjJYaVJlYlVFOGhHTnpXTCtzWjdZS0EwTHdqWGhOY3ptQmNJYnJtQmR3ckN6MkdCTE15SEE2Yi9lSFhGdWN6ZWRmSnRTZDd2Y0t2SlJsYUl6OE9YQ2xtbkZEOHhyWmJZNHYwaVBiVkJIRlpjV1dLVjRZZ2JHWCs4enU1WHBkQnRveEpacGhlY0VxUWdiQm9yRnNNZjVqUFRHUS93TVNzbnBqWDdtT0IxcmdDUHBoMXJJZkN5NTk5bnlUY3RjT3J3UU9jakVCOW1GeDdEVGwwSnZXNjd4TjVydzBUQVdiaUFoNGhxR0VtSXJVWmMweHZ1N0JiWGxwbmdaZml4RDQ2VStXd1o5Y2ViNjBEQnNFc3F5cHVNVjJ2dko4ay8zRU1qUmExMDFqM1lOdHdudlFYZ2VJZVluWWZxVHZLSkZPaGUrT3I5VkdWUUwzTlhHVnpRbEpLckdQTlloTEdncWhsQXJHUjlMS2FlbW4rbVN3YW1BSk1lK1JmWEFCMzBjSWRqREg5Rm9zZnJLTk5oRE0yVDNhRjVZbjhIcE1HTm16alBHSGJXaTZseEo0cG4weWtXV2dQZlFiL21JUENPMWZGSnJHMlJQMnUybXhkeVhGRjVwajBZdkdXOGUwNjJIb3EydThhOS9RUmYrbDJYTnFBeDFOYU4yVjdBV1dsNE4rNXJWdm5LRVhETWdqbWVoUDlBeTFTRXZRTDU1ZzgyN0YrY1htVzVFRGZDWkZybkRldXkyL0NtZVlxNHNBMFZyc2w1TzFOQm1yeURIVkMvWmRMUUh3UHJEK0p1YWtJZjZYakJVUW9tSzdTV3FHSXJYOXhIYXltS0ExV1hweVorZHVKbFFRRUZYN044UVdyUUNQSDFGaWZMbVRWTm1rNW1TVURYSW1RQ3c2NW9FY3N6V09mT1BjZU0zTjdsMkRqRm1lbkhNUFBUNms5cEN0dFo0WTRuM3ZtOTJLM0ltOWN5TjB3V3U0UFA2eGoxN0VCLzRMNVZ5WThyRFd2OHBYSXNUY0RkZVZsUDR1dHkvUEFmNXYyZ09id3hGTEJ6ZnFjS3dIOEVvNDVjajIzdEJNcjFrMWJ0aXZaSFh3UUpGVE8wNklJbHRhUU9wWVQ3KytubW9RTncybitJd2dkcktpNWxtQ1hSTkRRbGphM2pRNHY0Q0VFQWlPS1hhZ0xOZlBjR1VNMDBuMy8rTTRRMGl4bjhpUDlHUXhGV05YME5CM3orS2YyN1A0MVdUMzFKOU1ZNzYweis0Sy8wdDhTKzN5T1BiN1lsRzhwajBUUlJHa0dTWEpUcysxSzRGRzhLMUJkRTVHQjlzY1h3ai9BZVIvMHJGZ2U2UWdIQnNTTVUyb1JjanEwWmVYUzh2d0E4aVRNN0ZBR1hFcCtYTXBwa3dNY25taHgyZmtvSDRzYW0zMGd5MmZrZDBuMkZ5ZDFYU2JFNmIyZktPOWRtVjlQUkVDYkVQTHNYWEYrbUlBSER4Q2RZN0hrOUdoSE92YmxIZzYxNU42YWZ6T0w3ayswdHhaMXVaZFE4VnpEMlNyYkUvUWVMbUl5NndtR0tVMWE0alZidmJmc0NldXNRMnhXdHArUVhJbUFlR0h3ZmFGbmo4QzRpcjcrWEorZ21PMHVZY0NENS9vZWFKQzFLa29jdk5jYklFL0xaZUxnbjdodlN0SWE3YWV2STBPb2dEQUg1Q0pObFVSU1RiSTNVQk9HWHFiL29oY1l5cm85c2RjdTdyWDR4ZXZUUVdPcThld1ljMjQzbm1ablpzUE1TKzFoQjN2WWZwb2p2NExjN1o1UWJOcm0vbVY5ZlpIWWduTjkrRURndEZwUHJZcGlzTzZMYVZ3YmxidkxSSUhaR0lGOWUxVzNmaW1hVjl2aWlYN3lqbXBVd2RwMUN0ZkdQZkdaUDN6b3I5RFNPV0JjKzYwdEF6dDZBMDArbS8xUWtSaFNHK1BMZXVjYmFxeFk3U0R4OEw4bnhwM0VNUmUxQjJqR2h3TU9jTDJIMS83bkRuaDNpK2QweFNqODFiZnR0Wi85bnAxTFE3OFdhK2x4OWcybFgydm9xWVZYNjNSS3NMaGRXVnV1S3FmSzEwYlV1SkZVdnQrZkpRVFlYZ29KdjR0N3ZNdDd2TXQ3dk10N3ZNdDd2TXQ3dk10N3ZNdDd2TXQ3dk10N3ZNdDd2TXQ3dk10N3ZNdDd2TXQ3dk10N2lPdTNKYllibEJiUFhxRGRZNkwyTjg2d04zV3g3N1NKdlY3S1YrWmx4RCtDWWJ4b3hqQzExSThyVXp2QVgyUU5vNXZIdWRTYS9lOHdUa1RlNE9tT0tMMGQ3bmFEYmFiT3VHUkovejAyR2MrTGViWmR5aytDSzg5Nk11dHNwdjB6RGd0cG5WeFYyWDk2RTM5VVhIbERxRFhMbW5LODhwK3grb00xRDk4Y2VVT2IvZmJPRTRWYkYwY0tQM3gzamZIZ0IvMWhlQUl2UUVHWDdxL2M3bmhIWjRYWlNCdVRFSGpYYlA3TlhocHVRSnpmL3UrcXRhNzZxT2dmY3JBNjRCOXF0NWR6akNDUmU3dmp0Wm05RVhQWGk4dmNidWVjN21FRERjVCtPWTQxVVd3STJubmdwYkkwNWZnMHFoT1VFT2NsYmkxNEpuUVJlbVB0N1l4L2dDL3R5Zk9mTGx6OGlEL2NWcE84SjR4eUwvbkxYL255K010NGFQcFZQSGd5cGFCOWxWNHZmcG40WGlINDgrRzYybm1aRFdMZkg3c2hHMmZQUlZEMi9DREN0NmNQeEtMeWZSaU1qNk9odGoyT2UyanlQR0I1T3lvaXZ3SVhmTVY0Wmpxd0RqMksrWndaaHZqaFBSdWdiM2QyNGEwem5OSXVRS09mUXI2Q0YreXByRmR0d1dkYXpqZmM4dFVOM1lCMDF2Z1RhSjRKQlZaZ3I3em85U2Vrak4wdWYwaUhBREJzMVhYMHYvQUh1VUdNUTMxQnhsM1EyWHVybDdQTXJzdWFPa2xiaVR0cTNtWkd2ZGVSWjhaNDNta1I3bDZBZWZJS0xGNy9Na3lWUTV3TWlrMnhMOUFYcXlsSFYzb2pXRjFrMU90SGpXOFA2YXl2b2ZmMGpvZzFFYkpmWUcvbStwaXNYMjJCejY2ZnF6TzFwUGpiQzJOdFNwc1RuT3NSSzI0OEpOOUd4VTF0MXFZMTlSWGVzeWpoTllQUHh1UWMrM3g1K1FjS2ZtY3pMR2UyYzdIMzlVQ0wvSlJWYnhTaHZlQS9Udy9INzNXV05YcWEwZjBzYjJheVoyTHg2RitIa05IYzF4cHJtOFkzZEU3QWoyakpmU2tsUEU1MFQ2a2RWNDNoK1E3MGVHaEJsdHQzYURNanRXUGpRcTJmRmZKVFVKaUI4TGZCcHdGdjh6cjBRQUhlYS91ZXcvN09FYllwMlY1clJ2ZVk3bC9ZME8rcW1jbXgrL2RyRzhHUDZPaFFyNlV6WkdGejFLSVVSay9VRkdiZzU3RFljbmV6R29VMkUrVEVZNTlneXozRGZXNk5vdHpzMmZROWVrOGQ5NUxPbzRoOFBvSGJzUkp5bkZaNnBkVTY1RVZjUUdnQ1ZtblY3bWhiVjdSNzMvMWRaRWJqWStBczdwOCtiVjNWa3VmK3NhNVZ2OTQwMnU3UmhVMzdrTjlBc0JoWHUyeEhMOWFnZXM0NTI5cDIrbzZXb2J6SEg3cE9WcVBFL0V6dnBMYjhnKzJxWHo1ZFQxWlNpeURSL2k4cmpQL24rK0wvc3o2dVh0MlRpeFREVndEc0dsWDNFbzI4amJxenBZMTVBSTJXNE02WGRiSGtQYk10ZXM4YTU2YjJwVTdMZHRVOHZ5d2tQYzJoWHhQVGZ2U1lEM1Y0S3N1NUhlU1QvbktnUDFEYTRhdGRvd3g0VjZWVmQ0eHpweGpQQjJVUHFKWUZUMzJCbHFiMWdQM2pxR3V2bngvNU41blZrY3ZvL0s5MUJIVHA4ajFteDB0UWRwbjJDazg5OWw5cTJ1YmtLOUk1OW1XNTdIV254KytmTysxRVBhVDQrbDg4dU1UKzJDMk1NZWNiZkNRYzB0N1c2anVyOW9hcGRmSC9qYmhVcmQzWkEwVERjbzZlOEFpY1JQMXpZZ0dMZEdyKzlxNHBpNFBSeDFjOTNCSzhLMWVMWDJ2OHBwRndjL1M5Y2MrZnVOZTFNN0Y3MHROOHlQWS8rZlNubWNCc0dTZ0syZEhIUjdxOFhuK3JvRWV1akxwSXkza1VTck9SemQ2eHM5M3NBVWQrQTBJbjhLL0xjZFduWXU1bzRlQ2YwUDQzU2szZ2hBY0ZiblRvamlQUE9kM2VUK3kwZWJkV2FVV1daM2NDK2pXdXkyUnExaTdXVjdoYS9qVG1kYUdYbVZuNnVkeTYrUFI3K1N0Q3owRXdET0xmUnNEY2ljd1ByWXhnZDZDSERmTTEvRy9OTTNQL3RHNUpuTGRHMTRveXJPTDh2azNSUm9qcTZVU2J2bHJIcE92aVNsVDd0Mm1lWHIydS9RelE4MzRxTTFnNTdXb2JqblZ1S0JZa0tCMjNySitqcnBoTEZpdHovQ1pzOTAyZzVObHROZVdvZTQvRi8vb1R4N3dwa2toOW0wWWZ5MnRneEJkWTlxWG00MzlHTWZhbDFybnVnRThGaGRsWUIvZGdVNTd4SitYZGtzOStnM085bEw5M0VMUE9QcnhxWEdRaUJaS1ZoTWgvMTA0NXdRK2dINWM0QmhnR2lxTU0wQzdmSzBQVzd0WExhYlAraVhhTmRWNWhRYTFtVS9tdjlLOFdaalhyRW4vbHU4Vno1K3ZTeStTRGhSTFg2VmJlajluOUNmeEJPWDR1R3RyQUxQK01aYnJjNFUyR2hybm5Sdk45d3lyUGpSeldQWEJtSGNOUHZBMjYxL1I3RzZJOWE3TjAxL053VTl5QnJjNkJLdnRWMmpCVDdEOThvVk9Za3Y1MnVkMWJ3akJsSGozOVJEeTY3RFFtMHc1ZkxZVzdXWFA5L1F6bk54RDJ5bmx0UnVBc3dUWmxJdVoxV3E5bHI3M0grRndybnF3SDJxSTF1cTlwdlh2K3V0MFF1dmxGOS9nWTh0VWQ0dXNkcHJERWJjdkRPT1E4VnltT3RVTUUvdTQzc0E0RDhoMUNVOFJZSzNIUnpjYTc5eUhQWVMxMW53YWg5YXVOMGg0VHJBTjBsUHUrR3RlOUpTWEtOV1N6TDg3OUNDVTZENFRMVytiNHZML0pMNnUybmJlRWpxeEp4TU91VXArcUQrUWQ4bk82ZzBOc1RoWnphR1l3eGpkYUlmbjZ4T3N4dURJbmIwOXFOQnhHdmlFNXhacVR0SUg4NE04eG9zVmlqdS85MTE3K0s0OWZOY2V2bXNQMzdXSDc5ckRkKzNodS9id3A5VWVrQnMxeGVQckI3dkE0ZGxlNTdDaktSOWhUaTh3SUxFTGlkVnI2amZuK0MxcHJ5bXhWNGx0U0k5MUJUL2pMMVZ3OTViaWRWTHUxalIrWk5pU2dQUVVaM3krS2NjVXdaYXU3U3I5enh4R2tNVVVYMytlbnkrVi9hK2Z3QTg2Qm85YzdNL1Y4WTBhOWdQWHpTRjhZdS9WNFU2Tlljd3E5RXFoTmtWeU5GK1NtL01pUGJDRW9DSWZlTGUyUUg2WHQ2RjVYU2ZDZ1VHMXR2VTlYcStVcHgrNE1lcnZWWkpMbzdId0d2clFEWDduZzM2SFNPTXJ4cFY2RSs5RDd6elZ0NjI0WDcxZXpRWTlBMHlQOEl2cVZ0VzhKdld2bFdyYk5xeC9wYi9iWnpyUGM5S1RYWWgzc3pvS3kvTXo3ZldLL1EwODFaYXBMTlBjbEF4YXNqcy9tdWZ6SDFWeDdWK05CNWYzQkgwOTJheHI2NlhxNWhqWmZiV3R5T2VkeCtJendMNXJSNmdENHpGUHNiRjZxc2RtUmRpSDJ6T2RHNWlya2pXYSttbzRQbkdGcDZNYmRUam9hMm9wUzF1UU9OdjBnOFVVeC8zY28velhEdnJpU21LZ21yeXpGZno3WmVQOHNLNFIwM3pyYTgzck5OSjl2OUx6NUhJOHhBWE5kNjNmbmlueU9iQWlmVS81V1RsRjVvL1lCeG0vZElFang0dWtGY1NTYWN3MTVpeFQ1YndiWDVqeWFNajlwU3ZyM0MxV25lbC9pa3dYTThjYkFqSDJsV1o4VEh2eTkzSGFXMnp1VDhPWDBkTlB2Y2d0ckNZMGZ6cWcrZnVYN2RJZnFEekxHeEFiVFRSQmkzL1h3MHlmTXU4M1pYcWN5aUR1OUpiLzUvLzg5dDkvLzMrL2JaeG84ZHQvL2VaOStQdmY5NHVQWStndHNuLzg0K0lzTnZISElmcEh1UDIvSGdxOWRiQTk3QmZoWmg4N0cveDU0a1RvdDcvLzVqdXg4OXQvL1RhY2NuRXZrazZPbmhrOVJaWk9qZ0hGNlFNazNqZWpnM01KTHNNSUhZY3Q2OXlMUUN6bmg5S25SWEU5RTQzUlpEMXlqRFlWU2RobDVERGdrSWhFMFBGYWRGY3VFSVhHdHFBZmhoRXN0TkEzMEI2Q0s3aDM3aGtIMW1tNFVpN0RGWFlhS0VGbUtLNWM3UGdLd2RFM3g0Z1NOUjd3b0E0M21URVlibllCRGx5OGpSN2o2L1kyc0FsZzhVS1IxT3oreUJ1UG0rK0hYZGJnU0JlOHVJSmtzZEJKOG83dmNDcitzQXo5Z0NmYnBaTk5SWnFXRStHOHM0UlljVnY2eFo1bkpDNzBldEFZUGEzNDdreEdGeFpnZVBLWjl5SnBYellHOU5vWGJHUjg0eHg0cSszU0l0ZmV3cldONG5ONHd2Z0l3VXcvUjZRSnhmeU1FSmpPSVFCZ1dLSEZNczRUSEtqaXpUY1JvR2liSTJuamxzNW1mSFNSR0FDeFJvNThwOUJBRmZGSE8wZFVUb2tYU1JOV2F2d2VIV1NQNzBFYk1tK3VPNy82K3dPakhDdnk3dUlLN1lsbEFpSENnUkZuWUVOeTNiU2ZQVE10UGpaLzdqeTVFaFd3WVNSdTJKR1VZaTkxMnRNOUlOcDMzaU5QUXNTZXkxOUpnVHNRdDlhc3p3elh5cEgxMk1vRkQyNUxSTzVhbWt4MTZ6SVh4bHZiNElPQ00zQ3ZNUnF2UDQ2c3YybTYva2dpeFpvV1B5OGs5L1BYTFczOEVBTlBSaVdrcTNXSnIwUngza2U1cGc5S3JwTTF1MU43MHdaUkpud291RWFma1M5aHh6NnhUWks4Y0RmMEVDVGswVUJrVEEvUXU0N0JuQ1pVdkNSSGVpTjBRSnlaRmRac29iMWJZS2VlelFzdFlERGhCVitHd0J5Q01kcXNScHVNaUtqdi9VSzQxTWFPSFJXLzQ5ME5KQzgzYm9SK0FGRTFKZm01Ry9EMmVTS1ViTFFqOTdKZE9nT044d2FqSDhPa3MzSE1TWFpHQ0JDRThHNkV1TVcwUXd1MUtQUk43ZWh0UmtkYjFnWGJPQjA5QVcyR0JuVmdBY3luSi9hMEUzanlPcVpqY2FDT3hjRTFKcXY4SVhrcjhGNmVKSHNramxkWGhCbHNNU1hwUysrUnBFMWQrWFhBQkpTUklxblNuSjhVeEtmcHVtRnJBOEEvK0hNNFgrNG12OFFaa0xGQlVocUlqSFp1WktNY3FWUGlDaHdEbEIxc0t1NmNGb0JsUkluRDlOQTFFRWZXck1UYlZFakx2WC9QRjh0b3A0Ukp2a2tLaC9lSktFVFZEUXRFVFhmWCs4d2dqV0Z1WkIvZlFuSHJEN1NUZDlrZWg0Sy84M3Z0ajdmQmlBaURDSjNZTmZXRFkycHRXRWNiYkg5Vm5vZ1dkTmEyYVNPMzE3azRoaGZUb2lwbkcyTU9SSlVFNmVSTWViemVCSktZN0J5OHBCM2J2VEhZV3kvaGdhVDdqdE5ZSGhESm1aTjR4OWFVQnppRHpMZDRKS2dPemwxWXI3R1FGYjFCeUROTGZtRjdCNEVhSldUS0NBMUttNUpySk96azJ5YkZMeEkwdjIxK2xNL0lIOEFaa1JPa2dEV3djemM2SXMyUndURWw3b096bzU4SzIrSGZaaVNoS3ZMa1RnTFh3d0diM0xuUXBNakJObjNraFZUVUt5T3dJa1RvandHVU9SSzBlWnJzeHI0eUNMTUQyVVY3djVpeUJud2N4SnlQWHVzUjZVVjl3Wk02QVNJaGU1N1VEcURMaUNBbjVGcFhBak1FTEU0SUp1NkJZVE1Dc1B5YVUxdWpuREM2Z2dQblBTMEVqVzBEWVQ4WHdUN3VuVzd2UThRbHk1SnpWSFNTQ0F3cGNodEVhM0R3YUtkaXI0ajdGcS81azhWcm1vcnlsZHFKVk9nSnVVVEk3SElsQWtlVHgrS0ZDanVDditFWWJSN0hOSXJraTdOZW1xUUNNdGVzTUlrMmJnVENaVVFBbmE1N1FxS1lBMmZEZXBvZmxIN240SmFBcEhJaWVoazUwR0RNZXdNbUF2anJheEdQblMralF4MEMyRHVnRzBUQTJveW9DcDhmbzh0YitIeWNJUDFseXVselFvSlEvTnVRRjBXOXZ6d29mUkFyclNoc1pBbEo2dTh6b1pPanQxbkRPRHZtWks4TXhzZENnazRlWTUvNTRwRENlMVVDODJxL3pjK2pMd0hKM3lVcHd6N2V6cjdPV1ZTVHQvMVFaSjczcUE5bEdVOUw3ekphNnJvNllrMysxbFFNZldQOFladHN6UkZoSXJEUmVOME5JQTZzU015cnZFdmVEYm15VlV4ZWJjZzhBb0hldWg4YlFJTEhZeHZ6RTl1Y3laUjNpTjNaYm9mOFBoNmk1MDd4Ny92ZGEvajh1OXJ6ZG84Yjd6T2ZzMkZqZ2VSRzJza1YwQ0V2VEFqamt4VTFaNk9FK0FLMnFSd29XZWphTnV6QU44NWNGVWpJUzBUUk5hUWZJSWgyS1NlZnVpSTY1RWN6NWZXTFFPV05rcVozRXV6NUpHb3VjWXJYU3NENWd5NGtvMmtzbGx0ZnhFK3lXaXFpcEYyQk80REU5V3VONHZ6Wk4vUmtVVVZndXRIM2NPWUkrdDRPMjdGbGF0Z3VYMTU3L29JK3orK3cvdmgyOXowWkhSV0orM2p0ZFZ4ejNmMWRTVVFnYUN4ZFd3TVYrVEtOQWFzQTdYUk5BRW1sUEdsYXJPTll2RURPaGVEb3MwSUxQc3Z5WkJhVVhNRVM4UGlyS0Y5OHF3S0FZTnRueTFMYlM3cGJ1N2ZHUGlTeWpmaWk5SUxXS3lIdGpPSHNHb3lXcnpLM0t4ZUk1SU5GUHlPYkhmL1Y3ZDlVUFBnR0g5cW13a2l4MjE1eVd2cUNqcHdXS2FpNFJ1Zmd5OEZsMkJNdlB2R3RxeHRlWGtZbnUzZGF2ZzA4dU1ZNDRqNXZMOUgrakgwdDQ4S0lSN1dXcTNOWll2OXU4OHQ0YXhzYVhMUGlMSTRzVTkvN0w5dmxxTmU5S0wzdDhqWHMvcXRaZ1RIemUxaFRndFZTajI0SVpORFk3NkFpYmVSOHNTTVErc1YrOE40ZWpQYUtqS3BJeFhTOTM4aE9ua2VyNVYvY1RqWWNvNnpvVjJrbjY4N2puYUpUNE12anJXMk90aXJmZG9mVDdlL0RYaWNZbWp0eHFGTi9QMWt1WC9sOS9McDYzZzhMNXpmMzhXcnV1Wi9UeWViMWNiUEZoWkJXYVcrVndtR2ZJRmxuNHFJelVzeGpRdEpCMXNTWUVVRlNRZEc4eU5qU0Z4RG4wSGphRWZRMlBxZDFmdnh6TWgrL2FQcDRabkt4Wk9nZFZhTmc3NG51ejB4K0xFMTRWZEtsampqaHh0S2NILytjY3JwTkFlRVZQbW5tVTdtRE5iMmVLbWtjZXArRnAvVDZjMzZzenJqMlQ3M2ZHV3J6SitxVGpZTmhORTc4WGttTVNYMFZTaFRXWlA4azQxbXBjT1FKeURWTkZjL0xva2ltekIyeXVIR1hpeUVyaU1Gcm5nVTF3RHN4ckoxY1BGRkMzRVhXQmRTUjVxK2ZCczRCT1M0U2NlenNtaUxYakxnMyt4MzRGUU9WTlJ0RWxBeVRrdENLeU1KbkR3WGlVSERNMGpGSS9jVVRIZ3MzMXdWVTFSRldxRVZnUzhhamZ6OHZXVG9XOEJ2c1F6Z0NJNGU2SWpBZXJLOXliS3p1MEVaK1VyUEpuc1RMdnhRWDEycEdsVFhreWpvOCsxenU3QjFqWEVicW5KN0RHZ0dCb0svSW1Xa3BvS1E5Y1lYenptcXRsNVlwbmx4Q0JKMG5PTTNsTnRHRlBUdHJqR2Z6UUVSRG43RU5PbElSaHNLWUt4STV2N0R2YWhub01Pd1JzZ2c4UmlsNTVxU1NPT0FDNVBFRGNXL0I4MEQrNUFJa3N3bHJpbUJpUm5yOGNOMlhFaWx3RmVQY2pSVkpKZUphdjBSYWw0Mi9GM1U0UnFMYWdNQXVXME1EOVFqMUtGTFAyN3JDZVEzaXBKdDFIamhVbUsrYzRNMWpvSTlBNm56MEdteHY3WlVCeERoN0lpaWNOcVp3TG81QmpQUGxZVk44TFJHOUhPbEVmUkpES1VlQXlmWkJTTzFsb1FHWTV0NFRIMFRTOUwwbjZIaXRQMjdrcjB2b1Z6d3pHZ0x4Q3I5Tjg5aFdka1pETEVhYnpuUGZHWjlnSDFUTUl4a3phRGhOZlJobG9DZk85TnRIK09QTy9wUk1vbmFOWTVZUkhxNWNvUjA1aHM5N1dYTnNaZ01wT0pETTNUaXhEUW5ISDJtZXVJUkV2VkgrK01GejF3VE5FOEVkSWxvOWZuZWpjN3N4WWYzVjd3R3pRK3B0YjdhcHRkeVcrc0hPVHlLeTE4L09ibjJzemFvRW8xb0tQby9XdEdFRzI0WEFsbm1veTlIYUdQdzdMMHc1cEhXN2ZJMklnRGQzUVUzQzZ0QVZPbnZia0E0bDVLQW52eUdSNW9RWDlWeDk5V1V1NGJNVnhRNFQ5WUptaU90RzFVNkN6eks3Yk0yd0JzWlV3T3hwT1NIbkN2RkxJQzdTR1lucUFVZ0hHdVNCeWdWYS9pcDVTeWwyVy9yQnorVjVsSmY1YVNSenNJWkd5OC9uSFYrbFlnN0huWFdlNmI4L2pLUk4vODcvY3pROVhYNU8xNlc1SFNBcE10cVg2cnpYSFNMVy9HOFRNY0JuWmE2cEhNZkhnU0tKUjYrbGJieEluODNucDN4K3NTcFBRL2J2QU84WnZML2dta2MzU3NXNW1KQWtzbnRQZUUvR2JndHFYMEJpb2NqYUVlclZVWWRUWkMxeFc5MUs4bzd5TlZnbHRIcjNYQk5HcHk4VVpqYWtwNm1KNDd2UkQ2V21PRWlwV0UwOVlabkFsenV4WXp3K24vUDR5NmFDRzZtTndQRm5Xb2R2ODY2aDRuamdhSWVBTzhMMk92QVNpbWZJY0NWVmMzcFJYdnFrQWVWRklRSjMxSFlSN01TWml1RlZpR2hla1YrTUxrcFYzVzdubW5yOEZuYmJiNU50dVpoYWhHTGY0SDRvTC8zWEwybEtZZzJjRGMrQ1N0SE1mdG9ZbXRheFhOcUV5bkE0YnFTM1N2YjdEd0pZbHc1MlM0ZW1FVitXTmhRbm9VNzQrZjVPNHlodEh1b1g3MFhPSzlJZ1gwbFFsbDF6a2tEOVlXM3JuYjQyYmV0NjM0cmZlamRyQ3RiaEpHR2ZueGlaR1Q3cmkvZ1BXaWRoMkJ3dkFiR2xYWlhveUxXTktHMUt1NE9qbUV4NXg5VDNzWm0wdTFjMXp2VlhpYys0UmlkWk5GeERNd1BiWUxXZDh5bGkyK0NoSmw3SHI2ZzRENmEyb2VFeEx2Z1YxM05IaEt2cFdwU3ZDZHU3aVNhc0crWCsvd05xVGhmSDNLSDhPaC9QK3NuTVdKTmFVZC9mL1VyZWZqUUY0VG1Tcnc4RGQ0aDRsOVhOMy9sNHJQR2E3K1FiUXo2SExicGRTeVR2RHJZZng2dkZKbTIwc3FmK2hSSkdaSEV1RTZtU08xRWRRUzZHNzhIbnlvU0lWSVAvZ05jcEVOYkowc3ErSytUU0JMY3hPWlUya0JZRk1tOGJjZjZBbUZicGlVZkFaUU1Kd0toWjNxRU14MFQ5dHR5MUNVR21vU2Uyb0s4SktkUnpRUndoRmZrRm9TMTFQVFRGd050b2JVV0dlQkg3SHRDUWI3V0E2QWhJSmxrZnpyQkhSU0EzMnBGaGdSMVpTdndlRUFPQ2lCdWUyMmxsbm9Qc0orSXJNa0g4cDJ0Y1FhMm0wRExNR1B2Zm9zZC8rTmkvaWRySWwvWEwwTXpJQVlabTJvUWFFd0YxN2ZJV2lweTMwZEd2TnByZXlTR2xEWnc1OFR0Q3FKamFGUkVWeGFnLzQ0TkpBNmZSbnVrTFgzS08zUjFyTzNCbHRMWW9ZZGhiUmJOMWpsU1BrUVNBZ0RvamN2UmFPcEFRZUVtWEg3MklZd2N3RHQzejZDOWdkOU5tdkRraDF2d3NLZXFFa0l4bThmc2czNk9SQ3Y5dHZDVERxREF5ejBaeC9XcCthV1lyYVIxWjJzZkQ2SkdZNnVTdlREcDVGMC9jQUJ2U0dxNlV3MmpXUHloOUZLVzVkYmw5OUh2aWhRZzY5WmZlUmorNHBKZWprTmQyQkIxNWd4RVJMOHdhd3B2NFI1ZlJYOTgvU3Z2NDhqN1NhT1lkeG1TdnNqSGNGekJsMVNMc0p5L1NJOGRjL2dvV2grSWdpdnQ3Y2VudVI2MFNURTY5WFBMUmZvalh5V1BKTW1Ld3I2Z1JVZ0c1WFZaYjA5ZEtMNEM2SGNzTjNSTk9lb1YrTHBKYmZvVjF6SWpiR2M0Q1haaC9CejJhMC9VMXlUYjVIUjd2eldocEcrZUxiZnBiMjhUWGZuejJYUHQ5dHR4QmtKTnNwYlZ5Sm5ETHU5RVpZVHRJeEdCSnpaZ0o1WDYyYnBnS0ZuVzNueEs3cTBPNFh1ZTgvRVZTMVB2RXB5VEhFakJ5QW5zcWJteWpqVmp0Tjd2bmhNU0UzVzBwNlV0bTM5Q0JyS1h4WStIZ3VvU2xoUnhNOTFkSVRac1RmSmI1MGxKR2FtUkhhTzhPVWdKcEpvYUd6MXRHVXBydE5UbFB3a0g2NWl6c3l6SnlUdG8zU1d0N0J6Y1JrUjNaMEtkSHhadHBQdU5wT1JQYSswVUoyUzJMM3owdUUvLzFXdnFKOVNRNUQydUF0ZXRCS2ZGR1E5OUZaTC9MNVNJQW4zV1BURW9GM3dZbDJHK24rWXREbmZqeHFrL2hmMFM5ODZ1RTJhNEVVTWw2SE9BNFRlU3Q2THp6aEdXdVI0VmdhTnhJeC9GV2xaaDJLbGFYcldseDdRTEdCL3dlNkN2R05zVWhncFlIbTlTYkRsbk1BdlhRSS9TMU5lckJzQzVmazE4cllzb2FydTIrVFhySFdDODJQbXN2bzh2Mk9PUlVmY0xGa2s3aTRxdS9kU1lUWFZPR29TaFpsUVIyMmQ1Z0dOenIvUUgxa3A1NGNaTU02K01sNGdwNlFJRE1aRjZ5Ly8rRCt4RUdvNHNpNmROWmpvVEYydWdyUjlBNXV0YWdMNTdZZU1DVzRMMjgvWVZZa013akh4ZXdzOWdPbUVYTTdMOWVleDNvZTNrM3JyQzAwKzN4UFNuRjBxSzBUNlVoQ1pobXROZWUzTm01bTRJSUloNmZOTGFaWDBZcHVTSWpMVTlqeWFwK0FuTzBuQmg4c0lnNkIwVWFOWW9ueDdOKzhsZlBJN2kwVDV6VU9RTE9INGlGOWVXMjhMb2FKN2FoUWQrOVpad3YxYmx5UEJiOUpRaEliTmFmajA4aThqenZaUDB0SmkvUHEyRWkrcS9Ka3ZXN0xNM3BkbGV4dGdpaFpNTzRlVVpJZTNQblNLZmxBdDZJbk44VytPcFpMZmtUZlZQWGRad042NDl1dE1aV282OFIwYy9qemIrNmR2ZkxXREVxMkF2ekVLTUYzcE82UHpNNTZXWEM2Yk01M3hscU92bzVuVk5jVUY4eTUzeG5wczNIVTAzWGlwajNFdDZPL0pwSjdhZDhidFByVGJXNXI4NjRwMzE2ZlgwOG04NDdieWF2dlU4NS9ZMzF4Z0tQekdaeUlQZ2E4V0Nid0NVUnU0SzJzeU9VeHA4TTQvOC9Ka2NsbzhaclI4ZS95ZFYwVTFzTzZ3RSs0OXdraTIyR0JOY3gxZGFqNWVneXVyeFY1RWtZWHZ6Rzd0Y2hlYTFaa3dmZW55a1BNV0lEZjRNYi9XazlCR20vOE1NOHdGVXM4ZkI3QlR2eEMvM3JuaER2UE1sR1hvU2l4ZXhMeEU5bWpvQk9lcVFuam1HM2N6d1hzV1A0VE9BbHd3VlRmQ0xCQ3VjRnRITTVPS0Z6Y0NQQUtBTSsyMlc0QTZqdGRnNkFLNXVLK255OVpqVjQxcWRENjN2bmRZa1BmaTNtamNkLzcwTDhZQU5aNHpBVXA3YkJILzJJRXBmSzlnNEV5V1VwOGpNQnEvejdVYndDam1zeXpveDhYOEZpTUNINHBJRjJkSlBQWTU0cjUvZ1QrZFFydjVjUjFsS3NZcGFQc0V6c0M1T1lMWTMzUWFRUnNCeW5OQzl3Yjg4d2Y2UG5CWTRzWFY2cDM4SDRGRjZuM1VnTnU0WFBNcEdUOVIwZnJlaGJYZWZtS0NiejRwc2lDSkRaQnNVSURGS2N5bDE3enZCM2FpSnRMWE8wcFRpOGxkc1MyeERuVHRkTE5iU1dpaEVFWGhKUXY3M1lnL002OWFyR0dNUWhtWEJnam96MHd2NUdDUnRmSDhjTTNVM3hHU0R2dTFNRzUrZk1wK3VzN1drM2VKOTJONnBBcnFzbTN2TG40TFFzekFISnYrN1UyM203enEvamV4UnlyNmtkTkVjRjRjTktlL1ZnUFpCblhzTXpNZ3drakZXdjMxRjYzaVozajQyYWlNOC9pWmdSbTZjc0o5cXJYak01RVIySVgrbWFDVWtmeTRRSmxWN2hEd2plaC9EVjZldTMzQm41aUNRVjZ0UU1tNUxsOGVyUDdTYmRnMlIrSVljWEhGMVptOTE4M3JNaTVXYi9kRHZ2RCt3M3RwVnpNbmJwZTF5dkE4WTdkSmVManRVVDd2WXVkVUlhLzYwMVFUK1F1ajd4UDI3UDREdTk2NHp2aU9Rc2d6emV4eE9lbWUzL1NIbVI4dGhQeHBIVXc3OXJJLysrVFVveEJZRFRsY2U4dDFHQlV5d1ZoWktCVjZ5ZUtGU04vZy9XTjJXL2ZNblpLM29EY2U4WStwb0tkU1QyNEI1dTVVWmM3TUI2aUhKOXJTUVBRR3E4TEg4R3ZSNExVOXNDWnhHTnYzSng3QXI2MW9DYlN6OE5RL0dkOVIwOFBuOEJ3MHR6ZFlEdERXM0RadjAyYURHOXhoT2ZZSzZ0S2Q1ejBzWEJmajdsYjhQM2RranYwaS8zSDFpbUdGZ1IyanRtdFRETG5iN0R3Sk9sMERIT081LzB4QVZlNmp0a2VKYU00RmZiMHZvUnNTa1Z2alMyanpsaFNHVFQzbUd5emhFaTYvSmNYaGVwU2RqY3ZIN0xmQllwOFNLcFhZSXRMS2xMUGhwWGN0NkFiUWU4bHRoeTVHY1E5cUgyb0M0MkM3a2JQYTdPMVpUWDVOajM2SGxaVVpmT2VtUytKbmRNYTc2RHBtc3ovUjN4M3g3MEJ4V3dXWkdPR0tjQzZ4a3FGUmxrc1h1a0lTLzhndlYzYXdPWlhabmFCbzVkZE1LNVNuTmpOTGJQODVMbTh4cFozZXhVV2R2UDkvSWZsSDUvT1pYMVBYREIwZjFWN0kwRDNrd1FRWjVuZkcwMXhId2FDRURKaEkvNmp4R0txaW04OVpsckQvUmRoZERzSjhXUXFvbjdjejQzY0dKV1BHdE14NkdlVGF3VXYybGlFenVKSndkQlZWM2lNMWhNYndPQ29heG5KdGNURFNUMEIwWFdBeS9DY2FxeTlGb2lzbEpleHlEQWNlL0MwRGxTSzFQUlZSLzN2cEFYWlAzTk9QNGp2ZUY3ZkEyWG5PMkFOeVgxdjJxUk9kOGNmOXVQYi92eGJUL3EybytCaXV4VlkvR2VLSWVONEJ3WkpYYVBQMW1teWkybUl2QTBXcVoyOUVML2NwOEw5VlJIdkFmV05INCs3S043d3B6MTBxQkM3M0FhZTV3QW16ZmwwSnZXNjd4TjVydzAvQko4SWVUMDZINnY2bEc3NXZpdkwvYlZaRzNmRS91MUl6MnhhUytjYTBnbkwyRThMYm5QakVrK0I1SG1STDFJRnh4elhKSTdUcythaU1heXhmaVArbitFQitZSmJQRHdhMFRnT011SWtidnVDRlVpbko4NDMrYTVheStoYi9GZTNHdGlIMWE2S1AxWW5hMG54OWxhR212VEU4c2JGTENKTEtZaU5sKy93SFdqVGl2dHpZZHJRWjRUTFdRSkJJclRmTERjWHpyWXpsZWViK0xHaTZRMXc5S3pXTmVOZEhnUGxpUEhNUy9CYXJXUlkycGJHMFNSeW4zM3hWUTgySWErL29wZTFpYnJ1VzYvYWJYSWIxM2hwam9ZV01xcld6L0gwbU01YjRickpCelk1MHhnak1WUHNuNndESFZ2R3hOV2U4NEprWmZnVFNOcDVRajZXamU3cE1lb3BYSXA3MG9rN2R6QkYvQ0taUFdtaGpGaXhtdGI0TVhPZWpvdmt4Uno5ZlExNHRvREhWV0tlOS95MlBEMlhPSnk1eGZMeTRGK2hUM1E5NFJiaU5RdmlUL2JQaEw4OXhoNXJYSGtHeFhuVnlvb1IwVHliUkRoNzdTcWVqdi9VQ0h5Q0NVZStLNWo4S2RoL2MybHBweTBNb3lWbEFyNkJsWjB4bk9RdzFxd21HRE1LVXhyQVRpVXF0NkZuUHNnUW5hUE8vU0w2N24xY3libndHdHBNOThZcjJ4emZMRTMrcjc1bXJ0N0RUSm11Zm9BaUtQRHVCWFdXc29YWG5HZWdhNlVCNktLcGZzcmNsdHFiSm1USCtTY204ZXcxaWRmNUN0UjdZeUc2MnJLZnBmYmwxUzhrZlRpNVd2OGVZMHN3R25rdEtlR0F0dDdmUG9zVmVNR2ZxVVE3S0MvSXhQYlhQcUNkR0ZDYWxWNzl5djU1Vk5zNmk5eHpLTkRxWEQ5bmZNTHh5bEV2NEQyd3BibStsa3ZIKzJqcGZ1L3BNOHc3YmNGVE0xbXZTUjF1bDg5cjZyangvOVpuSksvekJGWnJEUFVYeDh2Vi9XTmdqK1p4bnlibE52b3V1WUp2cVdYbkY3TCtKOHBIOGplcmNvRlYvcWhUYkZ1aGZkcno2bTRjOWJiQ2tMbXlJMklWaGZETlZpR3RuTWovZUlsbWE1VkZ2K3lQVkxRNzhQbkEwZHJFYUhiMHJhS0xHMHNBOEdaaDMwQXd1OFAvY2dIVzlCTE1XTldMaS8wK0l4c0lEd3RxN3diYVh2YjBGNmdIMXFxSi9aNmx5TnFveDlzK1l6cy9uaUxiV2hGUDJPaHZtaVpXdURLblJvNUhuSG5ia2FWUFJjTjhOODVIckZSODNmT2NYZmwrMGZ5M043cG5tRHhjckVYdGxyMG11S1ZiS2paWHUyLzhKVGg3UWVrejgwaWVNMlRGK24wL0JudmZMbVNReW5uSjZDRC96SkthbzV4TGZGcjBDOGJxRWRYUGxmZ2V4OXl0WEVlK05VNGRrN0hHVGphWExrVGtMNE5LZTNwQTJ4R3hxRlc5ZTZOaE5vQm4yRUFIdVRyYzQwbDJteGZjZTFxZm8xZnZEYkZBVmVQWWNPYWNRTUJkWEp1UWc2NzRwbkx0WDF5T2QxOGp2N3Jjcll5MVJlOVp6TlhYMWh2SnpITjNJdWtneWVRZktWZWlmKzl1dzlIMkVmWEIycmdic2E3VEh0em5vOXQ4RjRTYktNTnVxbEVQeWQzYmxiWFEwZ2NJSSszbHRIZVZQbmhuNHB2R25PcHBmaXZMNXlUT25XUVJ1ZFlZZHlyOXQ5dFRybm83d0Flc3VVZmJBUDY0Z0FIU1A4ZGVnSndGUkkrbFVoRGtKczNBSTljbmdkdU9PNWVwQWYyWUYxM2pLcDVMK2sxUGFHaWo2NzVjNUk2M1B6TDV6VDE5V1lOYkd0OVlmOWFkYTJZK0xOajNqWDBwR1QvVnRhMGh0UGlHbjA4VGh5Yis5ZGY0OUNwRW9tbld0dVJ0aXZ2OWF1dUlkL2psVSt2R3hJTk51enpBKytKcVFVTzlHWkJiZURvQWs1NmZNTHZrY3Q3ckh4VFRXeWpYWnJQOEdqY2t0UGdGZWY5OVhLZWFhdyszZzhONnNLdUxGMThTVXNzbzMwaGVldjIzS25TMHZoVW5hYmt2Q3J3Q1VvWG4vWDZEMjV5NmtzL2YwWkZnRGVIL25hQ3AwODFMamszRVFNMzZnREg3TERhNzVzN2hJOTg2N2IwdlUzd2pIa3VleHhMSVM4NnQ2a3VaR0VOMFBodVBReTd5NmxoNWJrQUFadEl1WnoyY0MxU1Y4dTBjNm4rUWo1L09ORkZOZXN6U005TG9qTUh1VWVSZzd4dkZUN2dFL25VaG5Zc3c3SC9JZXNseFpzempiMnRiL0E0Tms5c1ExcVRNY2llQWZ0ZHRveFcwSWNSZVJDZld3YmFlNGtZV0ZHSFo3bU13aG9LbnlyOVg1M3N2OWd5MTZuR25XM3dKeDk2SDRndEhqYmpoTDJNVnA3dzF2MUNYMFpRaVg2Y29RMFl2MFpsWC9tbjUrVUJsanNzNkVQVFdLNTdjQTA4RDlDUGdmZEovdnZYV09Sc241T2NMZko3WWtpd3JDTHZ5UlVjcldSTnlxQVRsK214N3hVWlJWY2E4NXY4R0pIK2RvYjMxdmFMYWZjOENrOUxhNk56N0IweS9mdjh1VEoyRnhKM2VEVDJoUGRzdmIvM2ZzUVAwOG01UVB6YjZud0IwUlBDNDB2T2xFSEdlY2ZPbElJdU11Tkl6WGpiYXR1TFVyNlVKcndwamZoVDh2NlJkUGxNcnFxeUR6Ym5LMlk4ZiszL243MDM2MUlVNmZlRnYwdGY3N1Vmd0xSMnVkYzZGNGtwcUlsVWk4cDBjeFlCMmFLQzJ1V0laNTN2L3E3NHgwQ2dJcEJwOTlQN1BYVlhsV2tpQkRIOGg5OEErZ1poZjNqMFc4TVlPVEtlbjh1Qm5xeUlYNTRQMkRoU1Z6ZGp4a1dqbUF0NkxUanppU2FGMGprdy9BajRBdE16VFR6M2FzempjWmgyVnBGakp1R2FhQ1FDTms5SjBzQVpGYjZEakszTmZOTlh2dU52Y2V6aHV6SE1FOUh2bm1MNTl6aWV4bnRLbU5HK0NkbmppRDlZOTFUdG5RaDEwMmpqVTB3QzFRMmtlb3NVdDY5MDhQT3VmSGNJbUlxQkhzbWVpL2RlSzhIM2hNKzVlbWN6OTZPZWgwcDhqT0JjSko1blkwWGIrODc1aldpTE1MLzYybnM2ZlY2eXR4UHRSK2pyNzhPKzFXNjRwNTlIYjRPcUh0VStjTnFpeG1FVnZxK2crenVleUlFM2tiKzVrNWovRy9vVzJlbWJPOWtXZnlaWGNZcWJZdnRwYk5VY2I0bjNZU2x5QlozUFF2eDBvbHJ0blhTZ1dSbDRqdmZ3UEFKdFR4dWwrd1BPVjZ2ZXhXT05yVHovR0NUd0hZdktPbE4zcUJOUG1rSGxOVzJuL1JPbG5SWjZQcGFtNlZoRDdFYk9sRUtNdWtVTDljMXo1QVQxVEk3Qmd4NWUyamthcWYzaU9mSUo2Yk9EcDNUMmhtVEd5TEYzWTZVR0J2V2FHMzk1ck50NTNaZDcxNHI4K0xLKzNMdDJPaFI3ZUhLWmYvajJmZkY5KzNzMjN6aFNiKzl3dnIyTWpKbjQvKzhIMEsyUTk2cGhiL08vbnp4cnpkVHBFVVB1dkN1cHZiM1gwYWFweXJYeDJmVHdNelN1ZWZRWm1Jdmx2RE9XTHpDODlQdm5jYXlsUGdSN3ozM2RnNGZpcGJ6Zi91ZytiN1JiblBNMmJJMzN2TjdnYUhkeEdjQWxycytOZjBNdHRTMTRXN1VDUGRtQlZxd3ViM0Zzd2VzR0xSVjZyeVFlWlJnL2dpRXN6K3RwSEFuZkFkaHg1dW4zWlkyMUtxL0JNbzAxN2pXWTkyNFV6em5ML2dUNnFKZFF0NWZYbkdpR0Q4SnpMOFN4UUZVZVJNK01zTCtxaTd0NjZFdllOQjcxbExNY3RxekcralZqOW5lTG9pYkJXRGtmSThmNmdmUFVLTFhIVnFZS2ZvSFJCclhBTTIvL2VIM250ZUhBQVQzTmt5L2plRkUrUFFrdlhZRzV2MzNleVd4OHphT2dtcDJnaDdJUCsrTzdPdTBVaS95Tzg2Z24zWHU5dXNUdGZEYUZXc0lsNzJIYkZ6cWY0NEh1eDRGemxoLzZRVGFxMWFvYkhMczJ2TTl4b09PekdXcE1iNEZ1TDZHM21KM21zNVoxRFB2cUZxWGhqbnBna245clppc0EveURJWFk1aFJheGlwZG9XNlJWNHZmcnY0eExnL0xPaExzMU1TWGpQb3NDL3gzdWZNcHQ3cWIzMm5KZC9HeGFUOGNWbk9lNitxZlk2NFZIWWdsNXFQdTh5cnNFcWFFUUxlaWpIcW5pVGFSdHhyclp1eDM1QnQ3dURjNTk2SHFlTjVyUVZoMm1VTk5XUnMzVXQ4MEZEajQvQlhROUczekdUd1BXTEdzS1BzY2lOY0FDQVo2dlJTLy9yT01wTmNob1NEejdXYjI3TVdhNnRLL3dWN3BXLy9NUVlhOFBFRjNGSE9JOVB4L3RRMTdJSWNESWNHN0lPTTNVWnVhYUVGSWlGV2Q5a1Y0dWpodGRITDA2UUx1VjlRTkFLcDNOTzBEM2hHbUxnQWFBYWsxbTdaMGh0ZFRxcnd1WTB4MHJVeWdzL3lkdW82TG5Wdzd5eW1HZGVxbFc5ZmFCemZZSnpiVno2ZTNLT1BQZzllY2Qycmw5ZGZoK1M1dzdYdmp2K0FnWVQxdk1JdGN6TFpGYmZyeE8wZzJiblk5Z3loMVpYeE5DUkdoZXY5V1Z0NW04SFB0WlR2WE9CUGNXMU5vU1Q4a0REbGZLUS9LN293d3oxemkxYWd5ZksrNmZubzdpUDFjK05lZ1hmQWJkU213UnlCNkpmQTVvRlg5YjFhSUtEdk5QM3ZZZDl2QkRkUk8vZXMyeGh6Ny9aUTU3RW1SRTgxUnJ5WmdSdGNQcU9jRjRNNXhQM25pMzZvWXA2MEZYNEd4S25iWEh1NjdtODlnMzl1ZytXNXdyM1lNK1NubkRlMnppSHdQTWYvQ2g2SEV2NUdQdlJId0p1OGlFT1dzUUY2T2M0MG10d2xSdnV6VjZMZlA3WjEvV2Q5aElwME5OOCtyVUR4NVJuYTN0WGl6L2UrTnB5cFI5UnFTY2srUG9WMXhqWFpPbTJSZThxTWQ3QysyZ2REQ1QxRFh4NWZ5NVhuZVQ1TlhDbXpXSWxxbnY3OU92MjFUZ0UvSkZWQXlQOU5WNzBaK2JQM1p4UTF6STh4cEZ1WjFmYVNvcnZEclBBc1ZZKzZJL2JFdlRwV2lNeGI0QjU4ekd1Y2E4RlA3RHpNVkxzVFBUa2dicTMxaWx3YXNLcy9ueXE0eEZXcU85OEtsWUc3Ti9XWjlocVBWbEdKSVpkUkU2eXcrTmpMTlFoeGFwQWJlNWpRdnFCU0U4V1h2YjA5WkUvejZxT1IybjFjMDI1SjJqT04wT0tHYU1jTzRYZmZmNjlpMU9kL1VGNHoxWml6Q3pOZVByYU05czRUa2F6cEZkalhkL1J3MHN1a1c3dm9lYm1GbnhCRXRCcllOZkg4VGJ4cjBzREIrWndLOUNUQno0clYvcmh1UzdpQ2Y4YmNBN3U2TGw1VFcwZGpqcTRib25nVzkxYVBnS1BleGFGT011MnkyUDh4bHpVWTlpeTFLYjFFUnovUnozR2VZNEFTMGE4L1AxakJQMTRVYitMZVd6RXlWV05wK0tzYVIveC9hRTBTb2krQWVncC9OdHFiTlcxbUhzZXRPQS9kUUdNTFdnalJCdVVnUVk5OWJFUWZOWWUxbDN0UStSSWxUNFJkV292VlI1T1hBTTZyeXM4Wi96b09XTlg3VFAxYTduMThlaDM2dFpGRGdINHZ1RFlabVYwNmZpQWhuQW5FN1ZobnFmLzRuMXJyTWZ5bDlhYXlIVnZkYUU2VEZkYTBMRGxPdjEzZEV5ZWsxTnlyOGltZFhyMmR4UCt1MFh1bVVzODNJaG1LUFVWcFZnUXIzYmRzbjZOdW1FdVdPMkorYWw0M1g0SmRlM2c2OW9DNlovS2Y3U1B2aHFqMUFKZEJxNWYyeWQ5RUR5dXJBNFo1bU8veExsMk5ROEg0bmpRc1FnelZVSEtXYVljOGVOQWp6TFVDdXVmN1ErMHlhOWluZTFIK3FseG1JTC9iQjdiVVQvYWdrN2wzblBPTzZLM3dIMXJ1V1pBK09RWXRpNVh6YUQzK2hTLzRINTFYYUYrYithVDlhKzhiaWI2QlBPZmlWenhvcGIvTUVZTGdxV3Y4bU81WHpONitadDBnbkp0ODdwMTNDbmpqN0ZhSC9nUnlMdkFhU2RHbDJIVlpSR3Jmb2tjZWUrNXcxSnNZWjMzMkJUclhSY1h3YjQ3Y05xUzcwVDNhL2g5TlE1YlpndTFocXZxdm1jemZPN3Nudi9rNG9ZYlFqQWw2N3YzVVppSEJXN3lnbWo0QUZkRFB5ZCtWK0QwTTV4Y2VlMVk5TFlFelJMZ1k0QVdNK3ZWbWpMcWwrSndyampZWGhXdjZTSDNtdmEvYTQvNWpQYkx3NWE5UjQ2VzRYMkpqYW1JSTJiYUI0TE9wZURQUnpDeDVUa04xendnZXdEb0ZJR0gvaElwN1dYZ25KT3Z6SG1laDlidk4weVloajNYanIvV1JSZjhMT2k4RVo4ZE9Bamx6MHUwa0FGYkRiajh2MGV2cTM2T2FSNlJxeElOdVY2VlB0UmZxYnVVMS9xYmVoenlua094aGdFNVhHbC9JdmMyUFNMZHF2RE94dWNTNU5QU29HL0ZnVUxqb0Q3VHhScFUraGYrNmozODZqMzg2ajM4NmozODZqMzg2ajM4NmozODZqMDh0ZmZndEZjTll5WU5wUVVOejRNdmVQQ0svdStDVGlMM2Vocm9uYlJPdlZMUXQ2UmNVN0pmaGFrZGU4cjhpZkZTaFhidlE1d0wxMjdsK1NQRGxvQTJKTlJaK1djbzdvaGdTL0cxYW1NRVdVN1JmZnArdFFzcithK2Z3QS9xeWQ1M3psdFVxeDdYa0E5Y3Q0YndpYlZYUnp2Vm1NQ1lQZmJpQWIwRkcybzB6Nm5ORFVHZnZhb2VlSyszUVA5TzJFTUx2azZRZ3hsRWp5ZEJmVFBoT3YyTzNHU3RrbG9hWGVNKzZPTEorOEFkRTAwNWtsOHhyZFNiZkIrNDh6cjVXY1gzeWJXNG1nMDRBM2p2citSdzFMK2VWS2xyVXY5YU9ONjdmTUszMzJGL1ozVFZLWHMreXNrVzg5MjhqekpoK3B1RWEyQlVuSjFFcDFyTEJubHRLdmZ4RitvZlZYbnRQMDBITjNMTnhPOE4yNlUxenB2MVpWOTh4K3ArVE5SZDRQTDhiTzQ1MWdwQkh4akduR05qdVIrYlBzUXgzRS9tY3dQdjZuVlRJMWJEK1VubllDanRZd1JjL0U0MjBLTTQwdTJXNTY1dzNyOHZXeGVCYXlYb1VRNWNjMTVXNmU4L0d1ZEh2MnZtZTEvMDFZd0ViV0hSODM3UXMzN01NblhuT2NNRWtSZ0Z4OHA3MURLbHdkdjRCTG8zN2pEMldwQWZzbGo2RWtIdjlWYjNsMnBqeE1SeitCWi96cnhjbVkrb29BVkMvTjd4T2FlYkc5OGRiWVp5R3pHZXZlRncvdkIvamJxbnk0KytYTlFMN29aYk1sWXFyY21QdnczNndERi9aN3g1MUJvU3o5VGl6MlZ2blh0T2lyRVE5OWhjcVAvMXgzanp2Mzc3di8veGYzNWJCK25IYi8vOVcvZ3oydjFyOS9IenVBZy84bi84NXlYNFdPOS9IdEwvWEd6Kzl6ellmNXlDYlBlZldaQW12LzNIYjFHd0QzNzc3OStNaWJUdnB0b3BzUE1PMEVEWFRvRURuZllEVk52WG8wTndpUytnd04zeXp0MlVPQVlOZXRUOXhjN3YyTkp0VUNvbmxmTnRQcUtRVlJYVnZmblRGUlYwOTc1aUg0d1VHTCtRRmVLc2lueTNjSTk5NzJRc0J4ZGorZnJPcXh3TGRZMGp6MGpSMm1IV0ZsWngrNXZuMkllb1A1VFJwTDFGcHkxMEMyQ0dRbmZUUHVFc3FmenptemxqSnJKWjdTa2FqbVNPWVNwR3JCSWdiL0N6UkE3dGFPaHNyUGlxcHo4L2I4T1daUVE0bWwrb2ZYYmZVejI1c0U1VXFKL2xNTlYyaGVlaXF6eFVrb1Bmc25lZU8vZ203Q2g0TEM2ZTBvRlZLNnJJQWJ1Q2QrYlk2Z1RXRDFXZmFjZElVek9JME56aEcra0E1NnZZbUtoL2hrcm5NTVB2N20wek45Wk1WYXRkNk1JRE1vZnY2UHk5bUVpeDhzaXFaT2Q2OEIxWERCQiszZkhWejBzeVhta2VyTTBqU3RRWUZEYTZiYVkrY2VDNzBwMTd2bUhUMTczdlZFNGlYWU54TWRMY0hSRlV6VnhUOGh3NWoxaXBNdVNnVjdnSDloeUFuS0k3Q2JzdlplUm91MUNQNDlHWXpRVWNNY3B4dnVPQ1l2QmhiS3REZTJsT1BTVk9rTk1ybkNTM21SR2ZRMHhWYTRSUG9HbnZiQXJ6cXhBZFBNemE5T0tlY25PSzFYV3g3V25qU1g0ZGZOOTRmMGx1RktiQllkWmNCcnE5OXlZc3UwMklLeXE0K05vSDdpckFIZTVvNS9kdWxxWk9TV1ZoS0NyQUxaSFN4aitUYU5TMFJtbnlqVGd2a1hjUWltNzBMQ01tYkhMaWFFWFZjQXppSm5UdmUwRjFKa3p0UDRtYWszMGczYkxvRUxoYkhLa1RKbjFKeFdQcUVKWUpTdjNqajRXNmlmcldLYnhzam9ZU2JhTnUrK2VQL3VnUU9OK1BudExaSTljK0JLN1ZOaFN5L3diT1VDWXV0SjJWNy9vSjZuWXVnUlB1YWFRR3F1YVJPMHdNUlRzRkU1bU1CU2doZFE1aDF0NzdYVE4zQVhOSDc4MmlSK0trZHRkQnVsYTNXSVc5bEdRcFBmNGQzR0dpTUE5eXBhYlp5cDdhWGRHOWpMSFQyZHdvcXBmZGpkWTBXdVZhZ3p0WEd4VG5pS3NodVBqNjYrRVJzUTZvMDE2RmVtZUwxbU91REI0NG9MQjZpWnpoSGhndWVjWUhuYWU3MzlrenlWbEtJaWM1aEk1YUNUTzdseHpnOHcvVlcxU1R1bGtmL1BUN3Q0RWVTMUZmdmZ4WWZELzZTaUlaNmU0bHpOcGJsSFVnVTR6d0dkOWZIV2szZmV1dGJSelJYQXpGU3FMVTNoa3RjK3RuTXMweXJNUnJXWEtZem82ZXEyNE5CODgzSHhRQjhGbGtwUEpxMENKcVZZYUR6OHM3SGJxS2FGZFFrL3RXK3JjbFNBOWcxZDJwT3BYdmtja1VXR2dDSTlsM1RhaFlGSlRXOU43Y3duR0NHOFgzRUN2VlZTLzFsdWwzZVk0citCMEc0YzdIY3crdm5kelZBWlJNQTZjdGcvS2xhMjFBblU1Z1llZnVjTlpGVU5yRWErWVlydkgxY0JaMFBrTG5valVBaDN2ZkhUQm5yRndGaXJoS3ZUK3Vxdkc5azFTTXUycE0zYzN4ZWoyZy9vcXgySEZXc0VNdHMxUTVvclpyU0QzbUk4OEtaM3BuRnpqbW80dzA5Vng3RjcxdDVoWjFjM3NHU29aZUM2K25NWFZaNVU3eWhISE9WVXNGNW1keXVYSnVuU01uV1ljcFJURG8zK2VlZytOMVFCWVc0cnlCUmh4ZVp5bW9hUjRNNnBhSGREdU9VdW91VXo3L0JMZlo1RERvNDR6UFpCV1BTNlIzVHFDc0NTaFF0bGZicFpueVkwYThWREhPcjN2dVVQc0ZKSW92akgrWWRpVFdnYXRkbWVnSmM2Zy9QRVk2VlhOWXFCdWtuRmZjQ1k1L3owdmhmUWxPamVWclNPbklTQjl6RjBHQ3d1anRjSXdSNmNtT1ZmU29TaEdPWTFLaWRsYkJDbjZJK016UnZQWEhJbWVjQWhJcFRkWTQ3dUNJTDFxTnlOM3l0N0VQN3Y5MkRKVUkxa0Y4cEdLanRNRjVqRGlZRThWek92OUVkUFVlNXkxbDg2NXUxOElUWEVPbVNudjNNVzJxR0hUMTk4QWFJSHYxTkxXbFNPbGtnYXdla1o0c1A0anpaeXc0ODAxbnN5cEh1MDRHcUhaNm5vRkxtMk9SV0lUdXErVGZnako0ZHFJL2c0NTdIRUZsQzhZUDd3TzFxb2hlMmpuaS9lSUJ3bTRaOXBzeW1jMnhMU2hIajJYVnhyazJjaEtxcWdyZHFHdWswREZjcUJQZnNiWmhKWUtFSzhnZUJyMWhHKytmZnFySnFFL2lPY1ppUjJublVNSHEzbnR1TEtvK0trOUJWald1ek4zcFZncVZPckU2aHhacWpKeU9qR1BYc0dXVDh6ZDdsVWR2Nmg3bTBOdWdTdDFEUnVRc1RaRHVIWkNqU1RnM0RiUDUybDNFYURTUjJxNjlJNHA3cWZTdlB6VDZiM2wzWUQvL3VQUjJvNWEwelN0czk1SDJRdTJxNGZ3cC9DMTE5TXhSZllIemduUGpNV3Faa3Q4YUpqTlpHNGxvdHFxdVBGMi9lTTNnOVVYT1hhV2RxNk5TSlcvaUhqcE1rTk5SaUxvNG5rL3FDaWs0MW9HNGZ4V21uVk0xZXZvWmJ1bEZOVWR6T1hxaU13YStOblg3V3J6V1ZHZXJjTDJ1b2V6bnVkWVJPY215ZkE1UnQ1YXJLbXd0eFRPK1I5amxMbEdwaldPenBlZU9XQ3k4OGgwL2pweHpGUUpuRzJhdlo5SUJmTTJvd2pEWnUwamN2YU5xeEJVcTVzMGNvSEM4SERneWpyUG1QNmFyOXdvMTJ5MXk3ZjJQeGV1NXpwNVczUlhtQ0pwbnUwU1BHREluUjBkUUZCQlhkbXNuVVZhKzNuL0FaODR4U2lNWnVuWjlLL2FwZXZKa1p0ckdQZVFPT1cvaXErOGlqdjhFb1ZqRkVNdXYyUnRCSE9qcjloOVdiM2F3YlVzM3B2T2JPUVh6c0RkaXY5OHhOaGtvZ0NrRnBSS0NnaEJjdnoybGN3b3FuYU92OTRoeE14ZkdWVy92SkRJeTdPK0hzVTcvVDFSZC8zeUcreUtvL3pueU1WeXZHcDRITXQ2RHN3L1JqY0t4OTZpRnovNGFjVVdWR2x0cXI0aXp1aEJYM0x3N244NFhtSXVyYThXYzBTcmFObmszbzZuMy9pU25oeHRsMWlqVmRnSFVZYXJQWGxHeDlzZEMzVWRRS3lVSzNxR1NmQ1BNR0RyUDMyYm4wVXJla2pqRDZnY1ZpTW5yenA0SEtvZjI1YjBiZlRpWEhpai9rbTdkWnVOazdjaTV3Rno3K1Q3dG9Pa3Ntcm1PMk1YN25LUFQ3VndpSFUreTkydEx2NGlTMjNyS2JCMW1wTTVQWFpYaDNLQXFvVWQvWGtjUmxkYTQrcU1EcUJNNTdUV0pIeEtKTUFiUHNhZlk5NVQwRGcxY1ZxWFJ3elZaVkNpLzdacEtmd3FxelJXSzVBMVl6ZEFmSEc3eHVEZEVZRHlvbGRHNFRiZzJxWnZJU1poR2lkOEZWczZ4b0U2VnV5eElnWjVrZmxjK2VlNVEraWc0T1ViRVhhSmxIZEZFckQrZnFBcDNtL2NSUENXT3cvVVl6dzFlK3gvMGtrcFZlYktlSUZia2prUWtsaVZxckRpM3I0WEtxZU51MTUvdmc1YTl3SHM2b0xjek9VZG5UdVFjQmVRUUI1dndzcGxIL2FIOG9FWlVEK2x6aHgyYUkyaHk5V0hTejV5eGZlVkVuUnRLOTl3Nk1aaWxySnFzbWJQNUZKVFIzYkhHODJMclgvZlZTNTI3Y2xZalEybUNndzFuMHBveW9FRGQwZHljdnA2bURuRWFIVTNWZi8rK3k1RVQ5aHN3bXkrZlpLWFBDTXM3ejkrdGkraWN3cFNYaDYxUlhyUHRValoxMWlTdkg4aWpVN085a294UGpJeEp1MHpOZnZWUFp2MWV4Wk1VclgzS2F3WVZOUll6ZThtTVplOXNMTlNoVDFUanVHdFdxQkJGVGFnbHBHM3E2Q1F3aS9WOTRydnFoYXBIYzBSZW8vam9NdmpIeDBlQ3M3SVFJL1ZheHBLNE9QQXg3QXA5RzcxWDdZTFRIeVorbXJ4VTdIOVo1SnhoREh6bm5GNmpwTWo4M1JYWHQ3czdHVzltcDN4dDEwSEE0N3lCTTI2NU9uSjk5Tjk5ZHZCTlBLWkhDVXJobk1ibmUvNmRYUlhRdVE4UWVkUWRsZVJOZ2ROZUVyZUY4dHlwTGdzYk9jbUI1ZCtqcnpHMVdWMzRNa3Z0dE1IWUZmNk9LN1dUL1pMbng2SEUxUmtGZEY0blkyTmJIazl6akFtT2N3aDI1b3QxOTJyMzQvOHBlM1U5Uk8wakprb2xtdll4Nm41L1BXK2E5dGcvdHhkZTFhSnp0dVdsRU9PUkdQY1N1ZW9KdFlaUVU4WHJpdUV2UUFYLzNwcGg5ZWh1R0FlNmRublA2OUwwZTFielAvcW4rY0NKNHpDTCtWNUhlMU9IWEdWbHRmN012WStWY3h5MlJxeGZJT0c0Syt4RDN4enZPNklERjJCajdqTGdhYncxekxTTjU0NDJQTzZpUGJmM2lmcjlqKzVyeWZQZDNNdDJlTnBVeFl2OCthT2k2aTA1bjF2MkNWUnBRTEdKdVovaGQxVG0wTTNPa3RkMXlUaHZCLzN6OTBIMy92TVpheDUzM053N1I4emV3eFRST1AvdS9sZm1aTGk4dC9mZWpUR0pzZ0J4WTRuRkhsR29jSHpDejVCL3pqcjZmQTVRVlo4dXJmZWNOdmNaTWhSdlMrcUt6S1VReC9GMlNuRThFamladWNNTFk1cWkxTndpL1U2ZVgwT05nR0VKU3ZlZmh2Z1RpdHRZM2FndmxDcy9GNWl0QTgxTXZOWXdpYnJxQ1NuSklTSU9CanZXd3dWV3JXdHRDQWFNMWpuelh0WVMrbzZBMTdGUHhrTDluZUVSSGlreGdLS0hZeDdERk5ibnduZDhwaEtSZkV4by82WTFURWpjY0lKMzdVRmZXcnNFWFhYcE9XMVlJL2k3QTlMUC83SjZ0ZWVxc1pjbXU4Q3Rkdlc5MHl1TlExMWJCTTU1R3hHY2lNaGU1bjNkdk05TzlsT09ENnJJQllrU1NvRzlGS09VTXBqN1NSSUpqdGYrTS9wVWpYTG9tcjBrSGR3Ym10YU1uK1Q0b0Nab2JlK3IrN1YwUDY5UUVhemg4TEFYRmZhZW8vVEI2NUVOeDVEL0hlbkJrajBneHcwVjFiNU92b1AzVHp2eCs2TWR3WFRrdU91S1hBYldjN2g0UnAvMFpnOWsrOHJFZC93a1RHM2lYRk4wUTRwUm52UGtUa2hpVGJoYWxZRFVpRnRxVEhBSnZUdnFnWEFXa1I0VGpvZTY2c0IzenZ0WkxRWDZadTdoSXUraEZtTzJFUU8yWHUzOTA5ZnUyeFVPVjU5M05xbkhhb1c4dnpUZWErTEEzN3lHVzNkUDdHU2hIc2VOc1JYVi9kamZ3N1c2OGNCNUY4NWJBU2ZJTVB0MkhLWm5jTjRsYmhpTW9SZkhVVHFiZnpnMmNVQ0dPa2tCMjdnYjlBbG1FZFlYdy93dGNQd0FlTWtkdmdZaVp6dW9jdkI2WUpXN2dXdisyajkrN1IrLzlvKzYrMGVseTlPZG5BcHFUcnlmODVtK1d0Vno0dXZDbk1iM2gyTjA1b2pMRkdzNWg0Zm5IaWZva1V5azVJZlY3ZndZejJUdGVhckViTDFYOVRJL3I0RFVaRzdmVlVGTzdjeDMybEEzUlk1MkNqTlNINFgzeTM0SDNDak9KK0E5elRDdnYxWmhVNWtUWkRIL0UvQXBzT2RWWWU5cXoyTlY4cHg5Z2xhZzlQYnM4MjBtWEh1T2lJcjZiZDdyanU2b09aOVkzUUJ3OW5tZVNYSXFzdWZiRjdodTJtbnhPZzFjQytvd3lZZXU3VVA5bkRCSFdlWUdoU3JQTjNVZHB0cktueEIxVEpicm90U0c1MkI0Y3B6ekVwVzlkaEpRQi9pcTJQMWpvaDc4U213UnhRYyszMG03bEJWZjMxbnRtV3F6RmNvMnQvRkJseXAwekdsZUxoRUhzSE91WXNQeUo5MCtnTm9zNEVwNVBZVnlmOHZYNERqVmxvRmlyMnozbGZSSldrT0pjeEZTYll2NmRua08rMlNWeTlzY2tmOGQ0dy9SMkM2dlZZKzV1dEdUSExiNmRqSjJ4MDNkdFdSL3Bva09scXd1ZC9HVU9QSDdPSVlhRXhVZVZ2UFMyMGZTaHplVHNHV21rWE9xcDRyVUpZcTJmdG9CTmU5eUYraS8zcVdCcUwzaTJKV28zTUg4bTJsTjNhUjFHQ3VOcVc4T1FmMTg3QllVcldoT1lFcUR2bm9NbkxaRThWUGJHdkVONFRzb09MY1lDdXF2Vlh2U1g2bU9lbzdEbGpXTkFBdHVYdnkxdldzKzUrNWU0OFkxVjFEdEV1ZGFMV1dsUVZjRnJRZmlKbElYYTR6UHVka2U1dnA0OHpSSGZmd01EZWZWaFAyZHFOVG5FY1Y0d2huT2NWd0YzUXJnR3psdEtWemJlOUNsVU5qYWsvbTlWSTBieEpXNTJocFRXZ0oxWWNLamhEN1cveWcxSGcrL0p6MDUrUFU1cWwyY3B4QjhZcUdmWEZMclorcmNCRWNaVlBXVSt5YjVuUE15OTEwL0NkY3I0aHp6NWZPcU9uK3N6Uzh0dzBNVGJPVEd5YVJEM21mZUZsVm1ub0NMcnVGYzhEaFByQlhYWFBVWjZzK1B0NnYrUmlHZTVEbGZyZ1JFVmJGNHZnR3haWmlWbjUxNGJsQWM0QTVWMVlJcjQ5Qm1uTjFCdC9COGJlZ2JpbHdFbUk5K2dsTEFLSkxZR3BUbHJDMUs3UXRUWmtjTE1mOFZGT3h6VFIxOFBraTBGN0ZBTFdzejBMVTF3WU55aGZadFJOeFFENzd5V09uUUUrcEM1V2RrQTNkdGZTaWoxTnI1anZYV3hJMzFMbGR5YlJNbC8vdk9yRVhOa0VXeHYraTVWb3owVG8wYWo3cEY2eXJGMFVZNE1iemZYU0pIcnFGNi9KZ2ZXc28zWW11QzVjdFVlNEppZGQ1cnFGcmk5UVhyNldiOUxVNXpYOGQ3aUNtaFBzR0tla1JENWhTbU5qMS96RzJrVnpsZk4rTWsxWFZHRUhtNDNQbGgyYmdXKzRhVXRoUkNYRTNWaThrNHRGQnIrQlBwbmRqbmlxRkRHYmlEem92b0JuV29vVVRjUUwyYUtvWlAvNEphSTk0WGxlVHdsOVF4YStHeXZuaHRxbm4xVnlpQTEzWDZJZWRtR2VhbHFZSXcxSFRGR3YzemFyYU01M2h2ejF3K3NkOU9jcHBabUdxSFVFbHlQYXhwNDNVNHdqRzYzUi9HYUcwU25ibUU0UzU1Ym5NcU9zcDFzc0s1V2QwUElYbUFUdmd6VlhINHAvS2JodlVxQVV2MnhIZFNwdy9TNkJ5cjd3SllycUxPNHgzQXhiV2lnKytBdXgxb05OQi9MMERIaWZBb3R5aTFRSDBmT2NrQmFoaFByQk9HcVIzNy9WWGRNVm9ncGJQekhlMVFkYzFRcVZDSmJYNmZwQTgzZS9vNzViSGV0TUhlV3ArRFVLdXZ0UzlvVDV3Mm4rNXBHWlBpSEMwZko0bTkrL2V2cVVIenNZN0Q5VEMrNi9RZ3VrMlZ4bi9WUGVRNytLNzh1b3VjQXhabU9JYTA0c0E1WDJodjRJalMyZHh6elJOb3p1VjFqMlhrRGpQZmFUK3NaNFEwYjZHOER4eG5xN1BlYWo3TEhTL0wxME9EdmpDb1ZtdFc1am50QzlXc25BVTEzRTJhOTJrZW5GZVRHK2N4b3J6ZHY2bXB6eVB4akFLdEdUOURpZ1I2RDRKV0Z1aTFvTFFqQmJxZDFYQjFtQkZkUTY1SnVBQnRybHpmQ2VkU1NaaWUyNlN1VXB3RE5MOWJHWXZYK2NUaGJoUWN2eHNvN1dPa3ZPemdXcVN2Qmh3YmtvK1NjMWFzSDQ1dGRUalFDYWRQT0M4SmI1eHFXUkNYdTZvK1gvTjZhc045TE9mUy9DWHpoV09rbVg0bWRmcFRSYWMvZmcrZ3N3ZjZEeGJsTUlHTzFpN00xTmhMT3pLclpSVG0wS0xhVGNBbTZ3ODBKSUhUNTd6TWZVYytSZjBWMzR1cjV0aFY3ZW95V29iS2o5Y254aklOblFxLzlsNUtzTnlMb3E0aldUdXZCMEZIRUs4VDhmUFhXT1I4blpPYWJSSjFpWU9FMzFYbFVLL2duSkU1cVZPdUwrT2g3a0JadjF0UW9sNkxZMFQ0RGd6dmJlMCtKcS9uMGVJMDk5Wk1sKy8xd0hEbFJpcWVLeWI2MEtSRDJkakRkZDlXdTN2UFIrSXdtK29jd0Y1ZlhTOGd5dHQ0Zk1tWkluQXIyWmxTMEVva3Y5dWl0U2w1VG52WlpMK281VUtoeTF1VUp2dklrYjROM2w1cjVrK2cyN3F1Y0c3QjYvdnltVnJWNDlwZ01WYWs5Ync0Y0loYmVkZ2ZIdjNXTUVhT2pPZm5jcUFuSzZMRjZtOHB0M2xGZFdDNDFtbCtMY2JMS0RvOURsdmNaVlVTejcwYTgzZ2NwcDFWNUpoRUExWHhDRFpQU2RMQUdSVytnNHl0VGR5cUNOOTZpMk1QMzQxaG5rQWZOTlYyRVdnNkFwWi9qK05wdktlRVdZRVRrd1lPUHYrcTNaTkkzVFRhK0JTVElHcEpjdDBscFlPZmQrVzc0SVlSRC9SSTlseTg5MW9KdmlkOHp0VTdtMmYwL21melVJbVBFWnlMaExNNVZyUzk3NXpmaUw0S3pjK3kybnM2ZlY2eXR4TVhNT2pyZ3lOSHd6MzlQSG9iVk9vSEJFNWIxQ2VyZEc0VHVYSGppUnd3M1FmMmIraGJaS2R2N21SYi9KbGNwUUhSRk50UFk2dm1lTXRjajVSem1NWDQ2VVJpTjd4ZmFhRGF2eHYwOER3eUU2T3IycldjVGlyMUt2UDhZNURBZHl3cTYwemRvVTUwR2dlVjE3U2Q5aytVZGxybytWaWFwbU1Oc1JzNVV3b3g2aFl0MURmUGtSUFVNemtHRDNwNGFlZG9wUGFMNThnbnBNOE9udExaRzFLVnJ2RWpudmRqemIzcnZ0eTdKdkE2dGQyK3JDLzNycDBPeFI2ZVhNWU4zYjR2dm05L3orWWJSK3J0blpTN1NpQmpKdjcvKzhHZGJMYS95M3ZWc0xmNTMwK2V0V2JxOUlpSmsxSko3ZTI5RG9lOUt0ZkdaOVBEejlDNDV0Rm5ZQzZXODg3cXVhelZ3ckhlOGxrQno5ZVY5NTc3dWc4VXUxMisvenkrenlydE91Um9kM0VabnRJNWZkUjNRbjVETGJVdDZMMjJBajNaZ1F1TExtOXhiTUhyQmkwVmVxOGtIbVVZUDRJaGZNQ0ZKM0VrZkFkZ3gxT2MzNVRYVW10ejN1Q2NRYTdhRk8raHNyOFRkV0ZBVDRmb3J4RUg4ZFE4aHYway95ekZCK0c1Qjd6YzF6b2FUUGdhcTdxNHE0ZTgvNmJ4cUtlYzViQlY1YzU1cjRkSS8yN0I5YVpJZnErY2o1RmovY0I1YXBUYVl5dFQzNWcyQ282cFVBdDBwUGVQMS9lVjAyYW1ubndaeDR2eTZVbDQ2UXJNL1IyTnh0bjRta2RCZWNxYUJIVzJ2c0NsWU5pVUhJdjhqdk9vSjkxN3ZickU3WHcyaFZyQ0plOWgyNWRjdTlDUEErY3NWMmw3MWEvVnFwdFBPSFlUanhaU04zc0xkSHNKdmNYc1JMUjQrdW9XcGVGdTBJTjFSLzZ0bWEwQWRJTWdkNm5VMExOU2JZdjBDcnhlQTRlNUFPZWZEVFdhWjByQ2V4WmlmWXk2OHMrOTFGNTd6c3UvRFl2SitPS0M3a2xEelIvS283QnozUlZoM21XKzYyOHBwaUozRmxVNkI1UlNIZk1xSFVURlhvYXB6ZmRicE5zeDRZUi9aM3hrblB2VTFxdXJQNmV0T0V5akpHcTRmOWk2bHZtS0xaNGxCVjFHd2VFNUNWeWY3NmZrREgxNWZ4WU9BUEJzbjNFc2ZocEh1VWxPUStKQnB0MVF6YitxeFZsbTE4MTEyMTgzVCtkZStaOXl1eDRtdm9nN3dubDhPdDZINEZhM0VyRWg2ekJUbDVGclNraUJXSmoxVFhhMUhXZDdjWUowS2U4REVsZHRNdWZjR0hJWXp6bnhkV2FBZHJkcVRHYnRuaUcxMWVsc2RuaTZxMnlkdlBDVHZJMktubHM5ekN1TGVVcldtREZSdDJYeG5qRlJyenpKYm41UHpwRUh2eWZ2Mko3d3ZiUDhQaVRQSGE1OWQvd0ZEQ2FzNXhGcW1aZkpyQXk3Y3J2UFdYaS9tcDJQWWNzY1dsMFJRMGRxWEx6V2w3WGpPNTR5b0QxR09Da1BkTE1vRDBsMDNxVDF6aTFhMjBtcDNsNDliNVo4SDZ1ZkcvV3VOWFlydEVtSTdpZm82eER0MWEvcWVqVEJRZDdwKzk3RFBsNThGOGUwOTdUNTRQZng3Ujd5Sk00TW5rUE9FTWRCVFhrenVSNDFlMGNPK0lERWdnN1J0ZWJ5aWp2bVZ1RnZTSnkyeGJtdjU0NXlWMlJIVzMyd1BGZTRCM3VXOUlUejNtYk80ZUNEMGVOWXlpYzZuWnRIcEovalNKODkzZkhiYTVIUFAvdTZ2dE5lSWdWNm1rKy9kdUNZOG14dDcycnh4eHRmRzNUWGEvRFNiL2FLSWVBd0o4VTFKbWhzQWZjcFRKT1ZUemg2dTl5N1psWUhBMGx3bnBPbk84a1RQOG41azJNbHZkTkNxWjA5L2JwOU5RNEJmMlRWd0VoL2pSZjltZmx6TnlmVXRReVBjYVRiMlpXMmt1Szd3eXh3ckpYdnZBQnZFL3AwclpHWU44QzgrUmpYdUZlcTRVdDZRdWRqcE5oWjBYZEFqaiswVG9GVEUyYjE1MU9sMi8xMWZlZFRzVEpnLzdZK3cxYnJ5VElpTVN4NEFPUHg0YjVPbVFxMXVZOEo2UWNpUFZsNDJkUFhSLzQ4SytyVE1QM2FjMDMxenRJRGJtN09OMlArRTdUZmhOOTkvcjJMVTUzOTRkWmY0dWxyejJ6ak9Cbk5rbDZOZFgxSER5KzVSTHE5aDVwYlVmTStBYjBHZG4wY2IrdmdSWllHRHN4aDR2UDNXbWNOOUNCdm92Rk1yajN1anA2YjE5VFc0YWlENjVZSXZ0V3RwVGY4dUdkUmlMTnN1enpHYjh4RlBZWXRTMjFhSDhIeGY5UmpuT2NJc0dRZnFaWU1kUDhZUVQ5ZTFPOVNaUzg5VXg1cG9ZNVNjZGEwai9qK1VCb2xSTjhBOUJUK2JUVzI2bHJNblhFQ1BpTG9LRk50aEdpRE12VVlLUVRuSVdwYlArWWoyNGZJa1NyMXBPdlVYZ3p3bCt1Y29nbzlPYUd1OEp6eG8rZU1YYlhQMUsvbDFzZWozNmxiRnprRTRBbU1ZNXVWMGFYakF4cW5uVXpVaG5tZS9vdjNyYkVleTE5YWF5TFh2ZFdGSWpxNy9xVGdtemoxSFRQejNmRWRIWlBuNUpSY2UzZjZTZjMvQ2YvZEl0Zjl0bDhDRjhkSDRCdDlSSDBiTkNYdzJlelZybHZXcjFFM3pBWEJyK0Q1OGJyOUV1cmF3ZGUxQmRJL2xmOW9IMzAxUnFrRnVneGN2N1pQK2lEVU81YjBRdkt4Sno0S3B6cm51Z1k2Rm1IR1BEeHM0dE9nUnhscWhmWFA5b2NlcFlWWVovdVJmbW9jcHVDZGtjZDIxRXVqb0ZPNTk1enpqdWd0MFBrMXlmVUx3aWZIc0hXNWFnYTkxNi9YWGZQeC9pZjdVNGhjOFlKM1JIOFlvd1hCMGxmN0t0NnJHYjM4VFRwQnVSNTMzVHJ1bFBISFdLMFAvQ1RsWGVDMEU2UExzT3F5aUZXL1JJNjg5OXhoS2Jhd3pudHNpdld1aTR1bzZYVnd6Ky9oMnpQOHRtZDQvMnBGeHpDMUprTHY4NW9iUWpBbDYvdStFK0k4TEhDVEYwVERCN2dhK2pueHV3S25uK0hreW12SFk4RWpBelJMZ0k4QldzeXNWMnZLcUYrS3c3bmlZSHRWdkthSDNHdmEvNjQ5NWpQYUx3OWI5aDQ1V29iM3BUQzd4U296N1FOQjV4SThzVWljUmpDeDVUa04xendnZXdEb0ZJM3hmcmxFU25zWk9PZmtLM09lNTZIMSt3MFRuKzVCWER2K1doZWQ2eEx4M3JMNDdNQkJLSC9lM0wrVzRQTC9IcjJ1K2ptbWVVU3VTalRrZWxYNlVIK2w3cExnNjlrc1Yranhua094aGdFNVhHbC9nbVBwNGlQU3JVdkZtZE1pdW1DSk5PaGJjYURRT0tqUGRMRUc4OEFkLytvOS9PbzkvT285L09vOS9PbzkvT285L09vOS9PbzkvSDI5QjZlOWFoZ3phU2d0YUhnZS9LNkFIZVc2clNkUkp6SHp1YzlqSjYxVHJ4VDBMU25YbE94WFlRcCszVStNbHlxMGV4L2lYTGgySzg4ZkdiWUV0Q0doenNvL1EzRkhCRnVLcjFVYkk4aHlpdTdUOTZ0ZFdNbC8vUVIrVUUvMnZuUGVvbHIxdUlaODRMbzFoRStzdlRyYXFjWUV4dXl4Rncvb0xkaFFvM2xPYlc0SSt1eFY5Y0I3dlFYNmQ4SWVXdkIxZ2h6TUlIbzhDZXFiQ2RmcEJ5L3oybXVWMU5Mb0d2ZEJGMC9lQis2WWFNcVIvSXBwcGQ3ays4Q2QxOG5QS3I1UHJzWFZiTUFacU9WVlhmOTZVcVd1U2YxcmNRL2NodnV6dzcxenU2S25ObkN5eFh3Mzc2Tk1tUDRtNFJvWUZXY24wYW5Xc2tGZW00ckQxTndFcnArSTlZK3F2UGFmcG9NYnVXYmk5NGJ0K3Q2cTlzVjNyTzdIUk4wRkxzL1A1cDVqclJEMGdXSE1PVGFXKzdIcFF4ekQvV1ErTi9DdVhqYzFZaldjbjNRT2h0SStSc0RGNzJTQy95ck8rL2RsNnlKd3JRUTl5b0ZyenNzcS9mMUg0MXpXMXpBb0RsZjgyYVByM1BBc1hUOUdlckx5aUxiUVZhNVc5UE9NQkIxaXdWY3dIdlNzSDdOTTNYbk9NRUVrbnNGeDlSNjFUR253Tmo2QlJvNDdqTDBXNUpLQ1I2NldSZjFialdDcW94RVA5SE1DL1BxcjkzTHR0eTdvaGtDT2ZlM056RGo1aHNPNXh2ODE2cDR1UC9weVVWdVkrelNydEg0Ly9qYm9BeC85dmVqRFBydit1ZXl0YzM5S01XN2lmcHdMOWIvK0dHLysxMi8vOXovK3oyL3JJUDM0N2I5L0MzOUd1My90UG40ZUYrRkgvby8vdkFRZjYvM1BRL3FmaTgzL1RqOFd5V0wzRWZ3TTQ4VjZ0dy9XK0FOWmtDYS8vY2R2VWJBUGZ2dnYzNHlKdE8rbTJpbXc4ODdSUU5kT2dRTWQrZ05VNmRlalEzQ0pMNkRjM2ZMTzNaUTREUTE2MURYR3p1L2UwbTFRT0NjVjkyMCt1cENORlZYQitaTVdsWGYzdm1JZmpCU1l3cEJONG15TWZMZHdqMzN2WkN3SEYyUDUrczZySXd0MTd6c0ozaEVTdWlzUnBVWThxbGxiMkEzYTN6ekhQa1Q5b1l3bTdTMDZiV0VWd095RkxxbDlBcWZ1MHM5djVvemh5R2E4cDJnNElqcUdxUmo1U29EZ3djOFdPYlF6b3JPeGs1UEFPVzlEeFlZZGZKSXIydERQbmJkaHl6SUNuQ1VzVkxQd1hMMzh1YVo2Y21FZHIxQS95MkdxN1I2T0E5MWRRaVU1K0MxNzU3bURid085ZUM5QjRWN1VpNmQwWUVjUTFleUE1Y0U3aEd6bEEvdUlxdUMwWTZTcEdVU0s3dkNOZEtMekhjS1lxSCtHU3Vjd3czUGhiVE0zMWt6ZHExMUFBd0JDaUo4cy9EMmJTTEh5Q0s5a0IzM3dIVmRNRkg3ZDhkWFBTekp2YVI2c3pTTksxQmlVUHNBVkdGUXdEbnpIdTNQUE42eit1dmVkeWtta2E4VGhPODFkR2tGZHpUVWx6NUh6eUprcVZBNTZoWHRnendFSUxycExzZnRTUm82MkMvVTRIbzNaM01DUnF4em51emtvRngvR3RqcTBsK2JVVStJRU9iM0NTWEtITFZjMnY1bmFWM0ZPczEzemlnM3dNS1BVaS92V3pRbGIxMkczcDQwbitYWHdzK0E5TExsUnZ3YjNXM01aNlBiZW03RE1PeUdPcmVBd2JCKzQ0d0YzMzZOZDZic1pwRG9senp3VTFlbVdTR25qbjBrMG9sdWpOUGxHWEtISWU2RUtlTVZzblREZGlkc1dWZW94aU5QUiszMFg5eFdPQ3Y0a1NsUDJnWFR5b2tQZ2JuRVdRVmorSmRXWXFVTVlNQ2oxano4VzZpYnFXNmZ3c2prYVNyU051dTJmUC9xalErQjhQM3BLWjQ5Yyt4QzRWdHRReUI0Zk9FT1pPT1IyVnI3cko2amJ1UVJPdUtmN0ZDaXVSKzR3TVJUdEZFeGtNaGFnMHRRNWhGbDc3M2ZOM0tITUhiMDNpMnlKeTl0ZGQrdGFuV3dWOW1PU1FmWDRkM0QzaThJOHlGV2taaXQ3YW5kRlp6WEduR2R6bzZpc2RqZVMxR2dGYmczT1lXMVF3eU9PaStBdzdLK0hSOFM2czA1N0ZlcWRMVnFQdVdwNTRJRDY2eVZ5aG50ZzMrVFpLSFRGN241bnp5VG5OWW5VNUJDNmZTV3M4VjV5Z004L1ZKWlJUZXEwZmZEVDc5OEdlaXhGZmZYeVkvSDk2Q3VKWktTN2x6QnJiMUhXZ1N3MnduRkVmM1drbmY2dHQ3WnhCSFV4RkN1SlVudG50TXl0bjhrMEE3SVNyMlhKWVRvN2VxNjZOUnc4MzN4UUs4RG5rNUhLcTBHTEtHa1pEajZENzNRUEt5SnhRZW51VzFNM2YyRDgzYW1JNGIzR2MrMWQ5TGFaZjdTazk1b01MMUk1dFltTHI4QzJTMElGb3Z5Q3dxZzNxVURZMVhFenA4cVVPYnR4OUJSVXlQajJ1bk9jbVFIaVJ1ald3eHpBZXh5b2FTWlNvT2VLanlSNlp4a2VxRTF3VlNyUmdTdk0xQjFrRlpDOXRSUG92Q3lJQWxudUxFL2l1Z3FWRnFxQ0lsUmFxZHQ3bUtsSGxKN2JUTDJQTVBNN2w5SU96clhDMG5KMnFVQ1BQT2dDVUpUdGt4em40VnJkb3JxSjc4WTRMZ1VGVHE4RkZmeDkwVjJmS3hPS2MyNk54eVYzUDFDSkEwTGF5YTdqQktONyt6MlRoNDU3Z3JQR2dqajlNWmM5SERzU2RiOUhGWkhhRE5QcURtenRkOG1RUHFDY2t1RTE0aVpGcFN5REsxbEpmd3JLV0JXcWIzVVJjOVdWV2FhZVh6RVhIM1E1ZU5YeE9mc0VyUkJ6Vno3b3p1TjR5SklSb01vRjl6NDRvemtiK29qM0FWdlNSamtLQjFRRTV4UHVoaGtkYVBWMGl4WjBEVkdYU0ZFSmdEb2h6YWRLZTFmZTZWWEhlSS94VzhNa2xEakRkUjYyN0JORCtUNWhMdUt4a3dLbkhkT3hhNFRvdG5TOGJrSDVuU00rdzh2b201RjF1dmJNTkN5YlZJK3ZmbmFjOWJUWnBQc3l0eHl0c3N1WGQ2TVlldExDODIySno2MlBDWXp6TnVxZTVxSHl2ZUMwQXE1eWZhajQ0RGhCTWhxc04zUGF5NTZDYW1wYzZiclRLUlFxWDJLMUN5M1V5eWhUN2RucUpGU3FocktuN0JNMjU2Z0xDa1ZEbkdDZnFCcnY2NnFXQjJwQTl1VzlHMzNROXdqVnF2RkVEcUJpWmUvMlJ0S0pEWGVyR2piZGR4YnpvNU5KQi9jaUYzK2VyZjQwTHQ5WHcyejFzSnRKWTg2R2pIWDc0T2NPaEp3cGpzZUhLMHBxbzB2ZWdXYklUaXZ4VTAxR1ZVb24rSm85YmUrNTJ5TmFxTlBSUStRQnpvdGlRY0Z6ZGg0OXBhT0FQenZmQnkxN2dmY1NRTVZrTW80aHR2NTFMYXhVcFQ5SE1MT09MRk9yRHZxV0ZKSk9Fc25GeFBsRjRxUWwzdXRKSHFYdHdob0tVUU5BUzJxeTd3N2JGWjJoTEhMT2NPYjR6am05cXA3UzNQQTd6RDkzOWZxdlFmWjk3azUyRzBQZWY0emZ2aThIbXZUbisvVHgzQXBUVzJJNVlGVkhoczZKYjRPMzBlbWg4dHhkUktsRjh3V3lKd1o2cHpYUS9UaGNrTE5Nakd0b0oyZUp4eCsvQjQ1bWNNWlZyQ0M4OTYwOE43a011dkhxSFdKSU93bGFvL2w3UDl5UzJGVEdaOWNtekY0M2FQSllGZTlLcFZiNXArOS9BNzB0STN4ZG9ub0Y0MkIwMVpidjJEOWhYaTdVUFZMYVV0QWY3WWpESm82dFI1V2Q2ZEZGWFJuZDE1Y0lydkdxVkRrMFA5b3ZuVXNQRkVXWlVxbmZqL2J1Wkx4K0x6L3pjMWZhS25hVjQ4ZVJjNVorTEY1UGc3ZlIvSDN4K3VlZzIxUTVqY1U5dkphMkROUE9BWmhKZ0hxbWFIbHl2cVRRSGFTT0EyRjJtZ2RWakI3Tm5vMGI3Wk85N01mclAzeWZiRGhHWWN0ZTRyTzVCdU9xNW51RXVCdS9zMjlFOWNZN0lFZVQ4THdKcy9uYVRYYjc5K1gzbllGai9WVnY3NUI0LytkNzkvV25rMGwvL3A2ZGpvWHplN0xiZmx5c1R0NTF1b3NFSXk2Z3ZXcUhtMDg0czFQR292WERBOFFDVTN6czVjcDB4RkVZbUYzaVowSmRXNElEQnlnZHdlOS8raTZjMCs1TTdxaGp5ZFJtc3ZuSFJMSjlWMHA2dEp1cjJyTDV4MHl5MzJZcmUrWksydHRZc3FjenVXTlk5bW9IbjZtSWtmS1k2cno3bU5EcnJleitaTmI1WWVUWG44Nms1UGRwMHBsTnBiMDJYZENZVE9rZHZOWlFlcFJqa2xpRk82ODJXRDhEZWZSd1RSU1Z3dk91WTR5TVNidE1LWG4xZHlFQS9HSStVZnE1a002TDZRT2tYUzNYWEtWeitwaHgxZEhhK2VXNCtIY1FWNFJFeVpRcGZ4SUVEU2p3QXRxTk9ZeHZLWkoxaTBqLzVmSkFsYmN1RzJnZk9PMHRjdTA5UGd1K3doZ2k0MUZTbDN3NEZ2QTNPSWI0NlpOelpCODRVY2J5UXJqdXBGaGo0MzJIMUc3VlZUeUVmSG55cGJ5NGxsdVlyOXM3bjhRblk2U2N0MTVyVlQ0ZS9CeFdlNzV6VGtvZE9wclZ6T2kxa2lOSzFDUFNrK1hIUkkzRHZyb0RaZ3RWZFJBUXRWdldENlAzanVjZnhFRDBQUUJTVEhRN3Vocnp1VTNPcndseHAzclpnZFAyUk1WanBQaFZicytzVnQwbkRxZWhmbzV6MTF4VFFpMzF3bFREU0ovRDJ2aU9WUGFPRXJTMjl3L3FTWS9IdVN2Tlp5azQraHkrVVA5Y0NlT2ZvUmIwQkJveEdDMWhEb1ZwUitLTzJwUnhoTThaNHNKQnYyZFJlRjg1UzdFY1ZkU2lmVDU2alJsWENZOGd4em5oZFVCcU1vcE5YR0IwNnBoUXdiRHowczRSNlhaOGwra29LQzdVUmxuMThyKzVWWk83cCt4SFhGeDk1M3p4M1dqanUrVUtISFdSd29Vem83SENzUEMzRTE3SGp2TXpHbkl4aXNBVFBrTWNReXZlSTBWMzVVaThuNzY3bWtmdWNQc3JSdmpyem43TzFLcmY0ekNaQ2dWaEEvdGJ2MlZudVlKRnZnZFNaQm04Ty94K1BNZy9lSjM0Z1NONm8vcnhGNW1rZ3F1ajFEbWdDcWZOdXc2SHhiOEh6QTVSczJ3blVUODZodW1lblorZ0p1MEpaL2RNMWtZVmVRSGVEeWUrWTIxejFLVzJRZzcwNVVodmpQVG9SQWZ2SGYyWjJDT0M4ZnRJdGFRVzRyaUdXb1hYVXVXR2lONjNtU2FvbWZiTXNUM0JaN21NNDhHanYxQUI1VDNRMUdQWXN0Wmhhazluc3hQVXptZXB2UXFxNmhZQ0xzdFlxRjNxN2dSeENld3BwQVorR2VqdEk2cFFScmwyS3pML0I5UXRQVWMrUnNUVmpOVjU1dWIwOVlTQVNmYWFmYjd1K0xLNXF1SHNmMitkNmIvM3lFam96OTNkMlhnek8rK1BhenVnMG9NS09MY21TaS81M3c1MERaK1ZlQitNaVJKU2Nuak1kcTZvMC9USStnMkprNjlFMVpVT0VNdkQzTkdXbm1LRDZwSUJhMUkra3Q0WGNTLzE5VTdDWEN4OWZCNVhuWFVWcVBKS3BQUGRjODI3UE5PeDBuUGpJWFY5blQ5bXROUndtUzFmQTRBNk4xenVlaU1oUmQ1NkQ5dzJ1RXRmeGZqYzd0Y2lobFZReTFqYmV5L0YrVUFuSlFwQzU2Mm5hQmVHWitDNGtzcDNPcHFQSm1UUEdpMElRNVB1WFFRN3dSdzNsWmNtN2l5WFVWWGZUbWZPZ3F2MjQzMHRPUVNPTEtQcFpqNGFQOGZ4QlZGbVo4TzEvQ0R2bzNsdUJXUFVtNmdIM3czTDF6dU80U2ZxenNOcmc3RFVKYzhKS1U0aWViTW5RbDB5VTFmK1JPNVo5TjE1dCt4VTdqSlR4U29ScnZsRytnOVc0a3FXWmlUMnpGcElMemR6aXRSQzN2anZ1MHc1WDVPdThSKzBUOEt3T1Jkdyt0R1R4RzhVKzNwU014ekZWalhzYmVSazhoL0dTcjNxY1k2ZnBGeG83MUdybkxGUzZrRGp5TWR3dlJJd1czS0NIT2lKMTRrckt1cjJ3OFFuYkd3eHJyaCtkeW1kTHpBWEMycE80R2c2N0FlVFJyWC9mMzdQaVNpVUNmUDhWUjVOaDJaQTRnekpVbFpmcWR1ZjhieHlMZ1NyODY3dERxNjlZMzN6ZnptUzNMYzFlZnQ3OWpER3FJRXR1cGxMcE81Tzl2N1lJK29tVUd0bnZBVndKeVc1TDg5ejRmOUVvYS9LQ1E5ZmkrSjdMSHl1dkJFbmJJZ2Z0aFN6dXZNNHUycldRSG56Q3JmeDBGMjI2Q2dJV0tqa29VUGc2am5LTmx6MW9ZTEovQW1YMnA1d2JYS203MzEzU0Z6QW5UYXZzUktYaUp6aC9SbUZTcktmNHpPUnVRSVJwd004TjVockxDZzFWUFZPeUhxQ1dKRmdNVFU4cDY1d0JTOVBZY2JmY3dxa3VPb3NTbWY3aURseUxtVGk4Tm9mRlJsVmY0MzZwZURrMGRsRnNQYm92a0pVTU1yMzNEb3gyQ3phTmxrem82bjMvcVNZK1dhczhid0lBT2NNM0s5S2hWenV4clpROXhGd0VZaDdiNmdrMzRncUhtVlJ2czFPbzU1TU1BNXZ2ZE0vWU4vbExPU3hjbzdMTWMybERsK1UwV2UvZ1Rwbmx1ZnZJa2VEdStZc29vdUFVY0UveDkvWkpLL1B6T21vMlY3SkhWV2xRNW43NnZEMW44R2FGbDBtODUvZHhSUFh4NGE4aFlmUjR1VThtcnpNSjQ3SGErdWd2Z011bmlkUXlZaWNOamhtWDlXMWYvcU9mY0o3Tk5RSHVUdE1rL2hvbFAzejQ2T2MreVRFU0djemU1SEpXbVZqV01DVXhkWHFGV3JtTy83MjQvVXJXQnlLZ3lpczd3UVl1SDg4cU52VXF5VS9VQjhYc1dTNWM4NHplb1RBWFNTNVVPN0k4MDc2ZHF3MmRNOGhiOHRWdEx1dkd6eVBLVWIrd25BV1pGN25ITTEzb3Nna3FFeVR2d3ZYOWdGVW1mRDh4L3Nwdm5ZNTF2ZzY3bHNoQlhnU3g0ajN5cUdQdkJ2MDdRUFM3UXZVZGx0cTJ5STlZNmEwOXRtK1laV0s5QjdxeXkxVkt2OTkzc2Y2UW0veEpLaUVja2ZIK29vRjl4Vk5TWTFGVytiOWlDaEJxYzE2di9sM2RrbE8rSUNYc2tYT2pPOXZnZE5lRW9mb2NwZlB1c3F4aFJyTWw5Umx1U0xuY3hSbGN3V3BOSERPT3hhZmNUejVCSiszL2paYzQ1Z2tYMnVDdXhianpjVm9rU3RwVU40azZlMkJZNEtkK29TbkYvdHJLMkcxRG1PaC9vN1NjM245S3MvZkw0SmI4Q1Z5VmNaSjJrWi9rN0xvYlYyUi81MVFpNkRxREx4K3hEK0Q4NHRWNEE1eExranFGNVdxNEdUL0t2QVVGdjkvNkhjK1QvVzBrRGZUK1lqenRMQnZMNUNlWElKdXpsRkJCRU56OEIyY2IxVmkzdE1iZFJqZE92bzg3bUdxVm9TRDRWRjNFZDk1eVhNVzZpVHJ1ZXFwVVM2L0hEM0pBYStBS1d2cWdwY1E3aGpqWXVPNGNnUTgwM0ZpdjAwa2UwWmNHSW8vTTJSVnRYdnp3NkFIMksrS01TNnVIMjl5c3o3d1hvemoxR09POWNIbnBna2NrSUQwZ3JiTk1BRC9NL2dJNFdVMHQrM2hhTkNQdHBFT0tuU0x5REYvK3U2WU9lSGp1SjdzOGNCWEJ4MkZ6K2VDYS9JZW5RSjJWc2I3d0I5RnpPeG1ZOGk3dlpGODcxeGphZDhYMy8vMUVFdXI1enlWNXFwOTFna3B5U0VTMU9wZ2ZQTGNaanJLY3YyRGdVYjNUcHBMVnZFSndreFZrYU45dy9IRTdOSW9uNVJIMDhFL3ZJNkE1MG9zUmYxWDZITUExNlV2enEvNEdPRjUxUm9tVkkweVJ2MVJkYTI4KzRybjVUbHlxbFZiSCtVbjlINytCZk5QYnIvK25vMk9BMDM2K2Q1bGZCYzFlbCtzS3VaV0RSWGUyM24xZTZTMGNUeVI5d1NKT3FXb1RpcjJrcHZ6cG03Nk9CSGxSemZDSWlpUHovSDZpbkVpM3Z6WnZic3ZZOFVJRGhOK0h5aDJHNjlKV3piL0dNL01OOHMycDY2MDF4eTdNN1JvYkRtMm82a3JtOXBZSG1xMlZzUzhsK3QyRk9ZTTN6OVJmMFd2TjlRc0tmbDl1amp4Njg5a2N6aVYybi9Zdlk1aHpWNFlOeFowWktJdWN4aHJKeEgwa3VXanoxVFk2YjVFWFluKy8xS2pxbFlKdkowN002TEl5TmNEMzh0aFBrQWRtS2pLODlvVXpzZTFvVDdPWGkrank2aUtQOGZ3NGpmN3Z2Q2RDWjR6ZCtMeVp6dTNYY1ViNDlNL1JVWFF1TTRseXVzRmhYM2lDL3oxUzZBa0p6dTFzOER4NnlzVFB1TE5hT2JQd0lWNjU5WmZyM0tkQzEzZStxMGh6WkZ5WERERkorNnVIUDRLdk01Y0pSencyVWM2WDZDM2k1UjJZaXhVZGFEWmt3bnZ3Vk9lRHUzdkliM0NIVkhzRGZmeDk1eDM0TzYvdG9FRE1kQ0dDWEk2aXVBTWtpQWR4M2srNFB0cGoxdDRQb0pYQ1BDWm5XdG1pTHlDbDZoTDhFbVIzamwrSHZOYy9ZNC9VVSs5am50WlRlSEErcXdNVDhWNURZREo4aWsrSXJsUS9iZjNjanpiNjNyZ3hIR1l4UnpYUnI5ak8raWZ2dys2MnNaelJ4c2VpOURhbUpIQ3Vid2RudXJmYzY3emh2T1NoTlgwZUgwQ2FpVnBoMnNNQlVweW4yUEZZdk51R0FlNmRublBZM1RxcXJDYS85RS96VXVlcTNBZjc1UGJHUE1xTm1TNkVqUnZ6VjFlQ09hTll1SnV4Ly9FK1NlbitzL0FsSW5mSjYvcGNQRmErRjJ1WUw2NnMvY1Y2KzBDUjBmTTUrK01kVjR6dXV1VVEyUFJZVmFZQjBLOWRUVWZMcnlyc1RhUFlUOVJvNzRGU3Z3MXhuaFBhdFNrcmlyb2hWell6K2g4YXpLUGo3NCtJM09ZejQvT3lwKzh4cjlQWHRkRGhWeDNtSVV3VndydndMR09ZWDljWjI3ajd5aGdycm55cVRzU2YzNm94S09Yem1sOHoyUStzelVJWTlYdGRRYmRjQzE4eDNxWXFkLy82S3JpZXhKcThkVnpSbERJQjU0NW5UTUxndkVZTXpmK3E1b243RUVjWS9vank5V2hTODdDTFZwYng0SGVJNXl1bkpkVS85MnUrUm9rNzFlSDN4MlJiazF2ZnQvMTBzSE4rbm50L0Y1eTdpUGx2SnFSc2VQUGNUMFB1RXJxUFYwM3h2TzZ5NG5wTE1pNDJTdExzUSsrTzJSNktuZnEzSGV4QVZRekNqOHZjR0o0YnpkVXZyTWM3R2V1TFZXc3djSCtCUG9mN1NRNmxkVEx1YTZTZGhub3BoeXVod2xhaitkZWFxZjBYTVl4UkJxNHd3dHpJa0dwdVVYNkozVys2Sm5zUDBsRGluTGZWamZ1WEhmNVF4Q1RGSnhQaFB5THhOMmtMcm1qbkdESVd6NWNhOFA0YWFDM2xmYzJseEFiZ0c2amZUSVc2dThNei9Tb25nNk9iNDU1REZQb3dTeDh4MmN1WWdudytkS2NIK0pURFJ2Q0w5Y3VRUmV2MVRiRUFQaTdnMHlOMFhyMVZiMmZwZWVxc1pjbXU4Q3Q2QWZjNTN6RW9hNHRBdWU4alVpOEpicmJuTWk4NzJTY3IwSFBlNzZuak90d29BcnE5cERqa25tZUpKR2cwVldCKzl4UzdQYjc4eHhBT0VZN0MxUHRnY01kbkIwTng1V2NONEpMVkN2UXYwTWQ1cFlqOS9DNUgvWkE4N09CeGxNVkx0UDB2S3lvMzFiMVJCdmo1UmlQcXVFWTV2d3JpTit1Y0lkWGJyQ2dkNGhTTy9IN0k1Sm42N2tlYmlVdktiV1NjUEdFK1hlbkZrZnZkK0k3ZmhLbU50RzVkWWllakU4NTVpalBSYUEvY01VRFhsZHJUUlJxVG9kQnIzZkhYUnJPSWxxSFN2QWVPZkNkODM2VzRqbGFnMU5TdCsvSXg0TG9XZGR5Vkdua2tKSnJHZjhsMSs3Ylc3K0c4MHh6OTZXNnJpY1FjNE1lYmNXOTd1azQxTnNUSDduZ050NFRPMW1veDNGVjdmNFQyaUcvaDJ0MTR6bWNFNVd2ZDY2YmJNZGhldDRTalFEQXdkTDZSUnhINld6KzRUQnU5REJoYmc0NGgwS3R3WTcxblFqWGRwaFFyT3FKY2hwMytCcUluTzNnMnNickpoWG5YT1Nhdi9hUFgvdkhyLzJqN3Y3Ukh5WitRMjNLV1dxblF0MWJDdlFrODd2eXlYT0gwc2RFNUFkSEpCOXFXVWMwRWJXMVQzVndLVENuOGYzaEdEMVVabENUcEs1cXVlWUJ6ejFPd0UyZFNNa1BxOXY1TVo3SjJwTmNrTEo4dlZjNFhYN0JJYlBKM0w3blpPV25kdVlUN2lLT1FVOWhSdmxKZmVGM29FL1BheEE1aHlISHVsWDFzMUtCRjU3bmZ6VCtJNWkyRjlpRDYvSEJxK2F4S25uT1BrRXJjQUorOXZrMkU2NDlSM3B5aWU3bHZTNk9ZYlhMb0xjZlRsZmo0M1NsbWRia2RGZUhnT1ZVWk0rM0wzRGR0TlBpOVZ5NGxrL3ducnEyRC9Wek10QzFOQUp1UW04ZVBOUlFadWVidWc1VGJjVjZ4U3pYWlRvV3VVWU5jMkZ1SjRGcmJmRHZxbUozaGwxNmpDVktKTitSbnpxZnExeVRyajczQkczbEd2T3Z5dm53Tmo3b3NwcDNyZ3NUYlFMZ21ncTZ4MUQvcHZySUR1OG40dlZFUFZsZUh1c3JLL2JLZGw4TG11bG92WnI3cWJaRmZUdjd1bmJGMTdHS2pMOUdZanNCWDhuMWhsK2Vnei9yMjhuWWJhcGxhOG4rVEJQN3Rxd3VsK3RET21PbUtjYjZjVWZDWlRDVHNHV21rWE9xNTVwSjZzcHpQKzNza041cGxldVJmYm9YWEgrczBpUUxJWFlsTHNndy8yWmFVNXlVRG1PbE1YZjJZZXlsWi93T1JNZFRtaE9ZMGlEWERENVE3SFBsdVkvM0l0Q1h4amtEN3h0VjdVbC9wWHYrT1E1YjFqUUNEd1R6NHEvdFhmTTVkL2NhWk15RS9vRGc2aXJPdFZyT200T3VDcDVlSVo3RGordDNndllkK0Uvc1lhNlBueFFydVpxTW42SGh2SnF3dnhONStSNk1CZlZ0eVhGNEJYOHkwRkp6MmxLNHR2ZmdQNmF3dFNmemU2bkdkZ3hFTjE3ZXU0d1U3VUljZHFIMzl6L0tyZEhENzBsUER2Nmwvdm1GOHhUQ3J5cmdEMHBxL1F5clJ2RG9RWldPWGQ4a24zTmU1cjdySitGNjlTU3RwZXI4OFg4Szlxbk1BYkoybmxncnJybnFNOVNmSDI5WC9ZMUNQTWx6dnR6OThicm5DYkZsbUowZWFIUzl6Q25PWUllcWFzR1ZjV2hUem5maCtkb3o2czJUT3dPRDYzeUNVdUtQeG5BTm5tTnRVUXA4S25ERkJLMUJudit5TlZMd1RzVG5nMFI3RVF2VXNqWURYVnQ3VGdKbkhvNEJxSmJwa25DNkhqdGhlMEpkNkFFLzdGUTdGOVdITWtxdG5lOVliNEd1WlpIMndMdXRTcjkwYlI5OC9aejRQY0pudHprM1UrUnA4NThWK291ZWE4Vkk3OVNvOGFoYnRLNXlwRytFa1JZMXo1by9zOUk1aEMxN0QzNXgrVmwyaUJ4NXdYQy9vcGNHcnhIcVhHLzF2WWJyT1Y1ZnNKNXUxdC9pTlBkMXZJZVlFZ0w5Z1FIVVJUemk0RS9QSDNNYjZiTkRUY3dqMWNnZFpUWEgrS0VPcnFDSGU0ajZ3eVBTejBtNGJGeUxmVU5LV3dvaHJnWmVQeHZuRm1vTmZ5SzlFL3Zkb3Q0bDlldGdXZ3hWejM1cVVyc0JmSVpUcFZ2d3lWb2ozaGVWNVBDWDFESHgyVmlwMmZuRmExT2VhL1VZTm5mU3IzRmVDdWRtR2FidnFuLzdRUHZ5Mm5lSjF1aWZWN05sK2hUMzlzemxFL3Z0SktlWmhhbDJDSlVrOXltZE5sNkhJeHlqMi8xaGpOWW04Uk5PR01lVjV6WjRMU20rMHdiZERjTHBFczdONm40SXlRTjBjK001N1hWVkhQNnAvS1podlVyQWZ6M3huZFRwZ3pRNnh3cmpYclgrN25DaEMvRU80Q0ZiMGNGM3hqdUdMNlQvWG9DWEp0RVgyNkxVU2lLaWRYaUFHc1lUNjRSaGFzZCtoWlpxWFIxeThacWhVcUdIMGZ3K1NSOXU5dlIzeW1POWFZTzl0ZmE5MSt0cjdRdjZ0cWZOcDN0YXhxUTRSOHZIU1dMdnZxbzIvREFucnFVbkNmckQxdll4SDY2NmgzeFgwNWRkZHdFeEp1aW9neDRONk1LZkw3UTNBTGg2enpWUDRQdWIxejJXa1R2TWZLZjlXR2RQOEJRRkxhcE1WV2U5RmZEd3FkNVUrWHBvMEJkR3VuYUpOQ3Z6blBhRmVvblBLbms3bityVFBEaXZCSDQyM0UrWGMzMnVhK3J6U0R5alVzQ2JaMGlSZ0g5QmFqeVdURGtPWE1mZnFJNzdac1JibXZ0Q0w4QXpSYmVacHdyT3BaSXdQYmRKWGFVNEIyaCt0eklXcjZCN1ErTjZ6azhJbFBZeFVsNTJqUGNkdVNaNGJaSjhsSnl6WXYxd2JLdEQ1bzhqbkplRSswdzlYS0h1VzRVUCtFUTl0YWtHTE1leC95WHpoZVBOR2U5N0V6a3l6czB6MzlGV1pBenlld0N2WTZhaG1vYVFuM3RPc2dzek5mYlMzTU8yTUljV0w1WHhyMDNXSC9oNE05NjE3OGluQ0xnUFpDK3VtbU5YdGF2TGFCa3FQMTZmR01zb1E4SnBkcXkrNzdRaFA2clVoL3IwZXluQmNpK0szdHBrN2J3ZUJDOW52RTdFejE5amtmTjFUbXEyU2RSVkZ3VExxc3FoM2puVVdNczZjSjV5RC93ZGFEUjAyM3U4UHhQL0I3eWU4akdpV3FrVTcyM3RQaWF2NTlIaU5QZld0c1NlZ2VIS2pWUThWMHowb1VtSHNyRW5HcCtyM2IzbkkzR1lUYzRGRXQ5VzF3c0k3eFdQTHpsVGNnNGFQMVBvSGlqVzJYTTk1QWI3UmVDMHBjZWF6ckErdHlobDJzS3ZOZk9uYXMxZ0VoOXBsOC9VcWlyMUlJVllrZGJ6NGdDd2NUM3d5ZkJid3hnNU1wNmZ5NEdlVUwxRkg3QnhwSzV1eHFMZmZINHR4anNqL3RrTVB3SzZvUFJNRTgrOUd2TjRIS2FkVmVTWXhJZGU4UWcyVDBuU3dCa1Z2b09NclEwYVYxVFhmZ3VhNDI0TTh3VDZvRlIva21MNTl6aWV4bnRLbU5HK0NkbmppTVpqOTFUTjU0ZTZhYlR4S1NhQm5HV2t4OE13Ny9nZVF5VlorUzc0TmNRRFBaSTlGKys5Vm9MdkNaOXo5YzdtR2IzLzJUeFU0bU1FNXlMUlBSd3IydDUzem0rQXAyUDVXVlo3VDZmUFMvWjJ3TkREZGUxOTJMZmFEZmYwOCtodFVOV2oyZ2RPVzlUenJjTDNGWFIzeGhNNThDYnlOM2NTODM5RDN5STdmWE1uMitMUDVDci82cWJZZmhwYk5jZGJjbi80bkZNdHhrOG5FcnZoL1VvRFhkSGRvRWM5ZUxxcWpkTDlBZWVyVmUvQ2Q5b3lxcXgvU2ZOQkF0K3hxS3d6ZFllNjU1d3YvbVJRZVUyYmFhUStIMHZUZEt3aGRpTm5TaUZHM2FLRit1WTVjb0o2SnNmZ1FROHY3UnlOMUg3eEhQbUU5Tm5CVXpwN1F6Smo1Tmk3c1ZJRGczcXRsWHA1ckZGOTNaZDcxNHBlN0dWOXVYZnRkQ2oyOEVvMWliZnZpKy9iMzdQNXhwRjZlNGQ3dTh2SW1Jbi8vMzV3SjV2dDcvSmVOZXh0L3ZlVFo2MlpPajFpeUoxM0piVzM5enI2TFZXNU5qNmJIbjZHeGpXUFBnTnpzWngzVms5cnVCYU85VmJYQnZCOFhYbnZ1YTk3MFBxNGxQZmJIOTNuRGYvY09XL0QxbmpQNncyT2RpcjErNXZXNzYwU2pjYUV4YTZ0UUU5MnhJdTNvRHV3UkMwVmVxL01qNHhxTlFHRzhJSHVJSWtqNFRzQU81N2kvT2FCUDJKZHpsdk0rTW9OOFI2YzV5enF5WHJPV2ZZbjBFZTloTHE5dk9aRU0zd1FubnNoamdXcThpQjZab1Q5VlJOZmpGS054YWJ4S05jVWJvaXZGblFJbWNZTnllK1Y4ekZ5ckI4NFQ0MVNlMnhsNmh2cTJ4ZkFqL2FqRFdxWjNFK2lSbjlMb2RybUoxL0c4YUo4ZWhKZXVnSnpmL3U4azluNG1rZEJkUmh5SDlDOFQ4bzhiRGtXK1IzblVVKzY5M3AxaVh1ZUVYa3Q0Wkwzc08wTG5jL011MVFPSy9SZzZ0ZHExYzBudEEzSGdjNTFEZDhDM1Y1Q2J6RTdFUTMxdnJwRmFiZ2I5R0Rka1g5clppc0FMUzNpU1ZUbFNXK2wyaGJwRlhpOUJucFNBYzQvRzNzS0pyeG5VZURmNDcxUG1jMjkxRjU3enN1L0RZdkorT0tDeG14VFRYUENvN0J6alZ0aDNtVys2MjhwcG9MN0V1Q2NDcVgyOHBFdXo3WE9GdWRxNjNic1U2M0pFcjJiSjgxcEt3N1RLSWthN2grMnJtVytZa3ZYZW1oY2k0ZlVWVFBmTVpQQTlZdGVHSSt4eUkxd0FBKzFxdjhXam5LVG5LYVdibk5UempLN2JxNmg4YnA1T3ZmS1gzNWlqTFZoNG91NG8wLzRkTlRpcUlFSFlad2dYY3I3Z0JPVjEzaEUzUk8yemd6aTYyUk1adTJlSWJYVjZhd0ttOU1jSzFFckwvd2tiNk9pNTFZUDg4cGlubkxOc0cxWnZHZE0xQk9jYStXNlpPUWNlZkI3OG83dENkODd5KzlEOHR6aDJuZkhYOEJnd25vZW9aWjVtY3pHRFh5UE5jbWJuWTloeXh4YVhSRkRSMnBjdk5hWHRXUEFqL2N0MERLZTZwMEw3Q25nNVI5dGdrY2E1WlNINUhkemp5SmE3OXlpdFoyVStzZlVtWS9pUGxZL04rcUplM25PTXlqVkpvSGNnZWpYZ0diQmwzVTltdUFnNy9SOTcyRWZRUnNvY0x4N3o3SWxQcS9YZThpVE9ETzVqblZUM2d6WDA3NzFtYzUxMjB0OTg2cndOeVJPMitMYzEzTjU3UnY2ZFI4c3p4WHV3WjRsUGVHOHQzRU9nZWQvNEZxWFFZOWpLUjlqUDJyNlczTmNnSDZPSTcwR1Y3bmgzdXkxeU9lZmZWM2ZhUytSQWozTnAxODdjRXg1dHJaM3RmampqYTh0ZzFaWWRUL3hacThZSW9mN1FQRTFsbXZjdFlIN0ZLYkp5aWNjUFJadjRYMjBEZ2FTNER4cnhHRE51T28xdk9VK0V5dlYwU3orVkF5bXhpSGdqNndhR09tdjhhSS9NMy91NW9TNmx1RXhqblE3dTlKV1lqNXZLOTk1QWQ0bTlPbGFJekZ2Z0hsVHBVRk42OXFnczA1NlF1ZGpwTmlaMFJYOHRYUTUvdEE2QlU1Tm1OV2ZUNDlqclR2MW5VL0Z5b0Q5Mi9vTVc2MG55NGpFc0l2SVNYWjRmTUNQanNRZ1VKdjdtSkIrSU5LVGhaYzlmWDNrejdNNkh6MUYyMzBxenhLZXE4b0hscjc3L0hzWHB6cjdnL0NlcmNTWVdacng5TFZudG5HY2pHWkpyOGE2dnFPSGwxd2kzZDVEelkxelcwQ2ZoSGlmc2V2amVKdG90YWVCQTNPNEZlakpNbml0c3daNm9pN2lDZitiNk9hUG5wdlgxTmJocUlQcmxwZzIrMVA4RWZNNHk3YkxZL3pHWE5SajJMTFVwdlVSSFA5SFBjWjVqZ0JMUmpURi9XTkVmVVZ5L1M1Vjl0SXo1WkVXNmlnVlowMzdpTzhQcFZGQzlBMUFUK0hmVm1PcnJzWGNHU2ZnSTRKWFBkVkdpRFlvVTQrUlFuQWU5YjFUN1VQa1NKVmVDblZxTDhhRStvbFY2TWtKZFlYbmpCODlaK3lxZmFaK0xiYytIdjFPM2JySUljQm5Fc1EySys2M1JuejFNMUViNW5uNkw5NjN4bm9zZjJtdGlWejNWaGVLNkVEN1l2MnR5LzBCN3VpWVBDZW5mSUp2Sy92ZEl2ZFlzMThDbDJtbSswZlV0NWtuOHR5clhiZXNYNk51bUF2dVBOZThQRDlldDE5Q1hUdjR1clpBK3FmeUgrMmpyOFlvdFVDWGdldlg5a2tmQkk4cnEwT0crZGd2d1JmMVZPZGMxMERISXN4VUJTbG5tWExFandNOXlsQXJySCsyNjhNalVzNkpWK2xQQnQ2OW54bUhhZUJ1eGRqdUF2OHY2bFR1UGVlOEkzb0xkSDVOY3YyQzhNa3hiRjJ1bWtIdjlldDExM3k4bjlPYitXVDlLNitiQ2ZGbS9qT1JLMTd3TXVnUFk3UWdXUG9xYjZYN05hT1h2MGtuS05jMnIxdkhuVEwrR0t2MTZaMkRQNUYzZ2ROT2pDN0Rxc3NpVnYwU09mTGVjNGZ0S3ErRlIrK3hLZGE3TGk2aW5xL2tYVy9ONTNoTTR2MnJGUjNEMUpvSXZjOXJiZ2pCbEt6dmUzeUs4N0RBVFY0UURSL2dhdWpueE84S25INkdreXV2SFk4RlAxTFFMQUUrQm1neHMxNnRLYU4rS1E3bmlvUHRWZkdhSG5LdmFmKzc5cGpQYUw4OGJObDc1R2daM3BmQzdCYXJ6TFFQQkozTHc2Q1hrSHlEWW1MTGN4cXVlY0M4U2JLd05jYjc1UklwN1dYZ25KT3Z6SG1laDlidk4weVloajNYanIvV1JSZjhMT2k4RVo4ZE9Bamx6MHUwa0FGYkRiajh2MGV2cTM2T2FSNlJxeElOdVY2VlB0UmZxYnYwSFA5T29ZWUJPVnhwZjRKajZjQVQ0Vkp4NXJTSUxsZ2lEZnBXSENnMER1b3pYU3p3enZuVmUvalZlL2pWZS9qVmUvalZlL2pWZS9qVmUvalZlL2o3ZWc5T2U5WGMvN2lnNFhud3V3SjJsT3UybmtTZFJPNzFOTkE3YVoxNnBhQnZTYm1tWkw4S1UvRHlmbUs4VktIZCt4RG53clZiZWY3SXNDV2dEUWwxVnY0Wmlqc2kyRko4cmRvWVFlN3YvdlQ5YWhkVzhsOC9nUi9Vazczdm5MZW9WajJ1SVIrNGJnM2hFMnV2am5hcU1ZRXhlK3pGQTNvTE50Um9ubE9iRzRJK2UxVTk4RjV2Z2Y2ZHNJY1dmSjBnQnpPSUhrK0MrbWJDZGZyQkk3ZjJXaVcxTkxyR2ZkREZrL2VCT3lhYWNpUy9ZbHFwTi9rK2NPZDE4ck9LNzVOcmNUVWJjQWJ3M2wvSjRYaW1IM0g5YStGNDcxS3ByM0M3UHp2czc0eXVPbVhQUnpuWllyNmI5MUVtVEgrVGNBMk1pck9UNkZScjJTQ3ZUY1ZoYW00QzEwL0Ura2RWWHZ0UDA4R05YRFB4ZThQNjNzQ2FmZkVkcS9zeFVYZUJ5L096dWVkWUt3UjlZQmh6am8zbGZtejZFTWR3UDVuUERieXIxMDJOV0Ezbko1MkRvYlNQRVhEeE85bEFqK0pJdDF1ZXU4SjUvNzVzWFFTdWxhQkhPWEROZVZtbHYvOW9uQi85cnBsM2I5RlhNeEswaFFXdndIalFzMzdNTW5Ybk9jTUVrUmdGeDhwNzFES2x3ZHY0QkxvMzdqRDJXcEFmc2xqNkVrSHY5VmIzbDJwanhBUDluQUJuL21xc21aY3I4eEVWdEVBZ2J6YndPYWViRzk4ZGJZWnlHekdldmVGdy92Qi9qYnFueTQrK1hOUUw3b1piTWxZcXJjbVB2dzM2d0RGL1o3eDUxQm9TejlUaXoyVnZuWHRPaXJFUTk5aGNxUC8xeDNqenYzNzd2Ly94ZjM1YkIrbkhiLy85Vy9nejJ2MXI5L0h6dUFnLzhuLzg1eVg0V085L0h0TC9YR3orOTNhejI4OS9mdXlDbjJHOE9IN3Mvak1MMHVTMy8vZ3RDdmJCYi8vOW16R1I5dDFVT3dWMjNna2E2Tm9wY0tEamZvQ3ErM3AwQ0M3eEJaUzRXOTY1bXhMbm9FR1B1c0RZK1oxYnVnMks1YVNDdnMxSEZyS3Jvc28zZjhxaWt1N2VWK3lEa1FMekY3SkRuRjJSN3hidXNlK2RqT1hnWWl4ZjMzbTFRM1FhVmxnRjFiNFlhMWJGeGY4dUtvdDMxK0JzQjZ2TmJ3MlBrZnY2TGEvNjN2bjhnaWxnc2hWS25JQitMTlF4LzI2SlYyL3A4NTIzWWNzeXlqOW5qd0t1YUs2ZVVOL09QT2YwVFhRazVydW1PMkl6Wm92U1NFYTZsdDEvYnZ6ZDZzVlRPckNTUldVNVlGendiaDFic2NBRW9vbzA3UmhwYWdaUm16dDhJMTNoZkdVYkUvWFBVT2tjWnZnOXZtM21CaG5EdzYxckpYOHZVN2F6OHAya1pCY3J1emJlMFNNZDFBY0xiaHBVNlhSdWxmeSs1T1RhRC9UdEJTbnRzZWVDV29lZzZITlgxZi9tKzZZa2ttS1IwczMzUWVWOFhQSk1xWnhFdWdaVmFpUE5YUlJCL2N3MUpjK1I4OGlXS2tnT2V0cGFHRmVXTlFMQ2lzNGJOdGJLeU5GMm9SN0hJL3I1VU1HUnBSem5Pek1vQ3gvR3RqcTBsK2JVVStJRU9iM0NpVk90QkhWM3ZwTU9UMnU0b2d3M0hNMHZjV1R6UVJpemRMeFVkdUs2NDlscDdxZkpqcWttRTdkbGN1clEzVEl4RmtUMVJWUll2dXJtdGNJMGtlQWE3dmdLWlVQY2UwaUVhMHVJcktGckI3ZkRvTWRPK1BhYVJMalUyWTY2QmxPbTdKYTdPbHpmbzNqQ1BPenlxSEdvSjA1NXhGaTNTNnFxczE1K0hlS0FuQno4bTI1OEcwZjVGL3FPUlFWQlVaMkxLUkZ3dFhOYWpiZ2JGYzZJMmxjV1p1b2wwRHN5MHNma2ZhUjJ4cXFidnRMZWZvRDdyN2tNZEh2dnVTTFQ5SXdqSWJ4K29MTkpFVTFVS1lCMGJPNTJ1aDJ0amFOVzZOcmpER01ORWV3YXBjazNVZFhvYm1UVmt3blR5R21uNkxLWkIzMUxDdnVqYjBiV1dlUG9sNTl2aW5sRWppeWpOSkUrSmxCVnhmdlRJaUlxK0VkZnR4WGZPUjFESlZrYkRwMzN3RWl5TTMvU2lVTjl0YWRqY2FCcWt3ZmtqSmM1Q3V4T05hRWlvaXRUaXE2cjFqWWhib0lFbGNCVmtiZ3lnemdQY2lWQ2Jhak41TEdJWG1Qemhqc2hocWxOS25INGZMeGJvU1g3UGxGTkJ6V3FMVXA5aWxiQ1dTVlJhK1RWS2VZc3c1UXQ5QVFjdDhPV3ZVQU9xQUlJU0I1VlF2ZS84NDI1UUh2cGJCNjVaSSs4WDVGUmgxZEtPSGZuKzlRaERDNlUrc2NmQzNVVDlhMVRlTmtjRFNYYVJ0MzJ6eC85MFNGd3ZoODlwYk5Icm4wSVhLc044MmlOejV5aFRCeWVPeXZmOVJQVTdWd0NKOXpUOHh3Y0F5SjNtQmlLZGdvbU1wNXZDbEVaNnh6Q3JMMzN1eWJzOVdFbVE1eHhpK2lxcVBicStWbHpaNjk1WEgzczU3RlJsZklIeXlwbnhERjBnNVR6aWpDZUtVSlpieWUrUXlvWktCT3JqR1FPNEgzZmUrQWtWVjBwVkpkTU5hTjJWcGd6eW9RcUtjMU9CTllaYXRtcmFhcEo4SHk5VUZEeStESnI4bUVuL0RGYlQxU2pBelZNZmg3UFpHMGtYdDlnWjZEZTJmbjljcGVVU0NGS3BSRjE2S1BLcWJ4YmhjL0ZzcXkxYmlYWFV6bzdxQmcvdy9HdFpxZTdQanJCUG5oS0I5eHlubFFaMm5vdGV4STU1NHJxZHYzbnJkUEp2cDAzUkQxR1VDTGErb3NjYld1a3ZHT1pRSmViSStXcFltUmxoN29CQXIzU21hREJ0VWgzNVVsSXlQb2Q2T3M4cWI3cmJpTTEzWDlMeDVsV1plRDhCSGM3ZDdBanptVnpxQ1lpUjN0eDhkbVd0dkVjZ2Z6eFNhNmdOVHZNZDhhbFB6eEdnTUFZVUxkU1V5WVZ0NkVjT0djcGNGN3VWTEpCb1hNWE9NT2w4VVFtUlAyTzhxUG5HSTVZNXpnL2wrZzFKNnlEUnpwVXJQdk1FQUVWOHk4R1pmS0ozSHNlUzRCM2Y1dXEzZkN1czRqb0p2RWlNQ2d1SC9oc2RxU2lpdFNDZHl2Zi80cU84VE1yM1k4NnhNWUVHRWlsSGJFNlZmQ3Jta2dEeFluQzN4Rm4wd3ZrUWwxN1pocVdUYnBCVno4N3pucmFiTko5bVZ1TzlxQnJMM1FZWUwzMWN1ZWkxckFOcnBFNGp1aXFGNVFWS3U1TEQvYXVPQ2FLRUtYbzJiM254b0pxNnV3OCtnS1M5SjdLSU00akE0Zm14T1Zud1Y1RWliT3VOMU1FRHkranVXMFBSOHdSMzV1b2k4Z3hmL3J1bUtuN0hRYkFjRXFPNEhqZFYrTklMNS9UMXhWckQ5Uzc3TXQ3Ti9xZzd3a3EwZU9KSEVBMTJ0N3RqYVFURys1V05XeXFacm1ZSDUxTU9yZ1h1Zmp6YlBXbmNmbStHbWIzbkJqVUJLWFdDU25KSWFydm1xdnh2eEU2N2pBZXVSTDFkSlR4OWM0Y2MxZSs0OGVSYzM3Y1lleHBlOC9kSHRFQ1g2UE1TYTZvUkdwT2Uxa0Z5cnFDTlREZkJ5MTc0YnZEQThRSW1Zeno1NjEvWGN1K3R3OElIUkN4NjRGb0xrbk9xbGlLK3VwbG9ObVRhWmVvdWhCRmNEUHo2ZjduZ1p0RUIxeWxvVE84WG4xcXZ0RGF4NzkrTEw0ZkhibjkrbnMyT2c0MDZlZDd0NFBjMWV1L0Jwa2F2Uy9FYnNhMTBobFJPSm8raXVWdTU4UjNvMXcxbExMWnJCOGVkTE9aR21BdlZ5MGpick53Um9pZkNYVnRDZTRNb0lJRHYvL3B1OGxsME5QY21keFJ4NUtweldUemo0bGsrNjZFenhxb082cTJiUDR4ayt5MzJjcWV1WkwyTnBiczZVenVHSmE5MnNGbnl2ZTNJem5EMmpIU3oyMzZQUk5yRmcybjBzdU8vbjlxMmVaME11djhjR1hyOTRsay82RGZ1L1FtN1dXNEhoT0gwNGw2QU5mTWhicEhpcWlTT010VnBFcjJ0dHJ1bDFlcTBYbTNLa2JHcEYybW1ydjYvRnJKOS9UNjNka2NaWDh2RDc5eG5NNlZOR2tjRk9HNEJtckx2bE9PU29uYzE4TlhucXNLZ1hEbnVWaTNUMFRHYlQ5UzRibUVQSDJJNC9XMHM0c2MrVXZzaUtqS1hld0JFa0dJeFlyMWhKemRkUmowQ3JFVmRRQjlqSGdPRlczdkE4TnppK051anBqNDlITStSZ3Z0SHprdkdnUlJJUVZPT3k1aCt1eHhuZ3lPdUwzN2JrZkdKSi9ucGZYY2tweUhkM1JyMVA2NXU3ck4zV3p1c0dxaDFnaTFVa0MwRldwcHB6bG4wZDFsdXVYdUhiZnZvb2FhVnU2Q1h6ditIRlAwVmpHSFpUMkIxL1BvN1pVanZNTHNORWVwM1NJdTB2NDJYSnZTcDVFVHBlNys2aVJ5cUFzSHFNL25DcldrWjZIOUpLck5RNm8wU3U3dE9jNnNEWmc1bjFKWGFPcFlWOFY4ck0yQXBJd3lUUWFGZVlLMEJJVnFxSGMvVVIyL2x0dGxJeFJ3RFJYZVJ5aFRqZnk5bU5jQ1M1RGs3c1FKckhJT2ZZS056QlMwLyszenFMYmFQZlNzSHlyU0U3YmlvMnNRRkpCdXI4YnUrTzl3a3R1aGx2bHdqTy8xR2RqZmlHb3QxK2MvNlNXckoraGx0b1piNWl5REtzN1dSMzJUNW95K1dyRlFHcmpEUzZReFp0d1FsQW5HYmdQVlMyQ0VXaE5XbHdSRzlFd1QxWDRUengzdThQNFpkVldlUzBML25ickJlUS9ldDZkbzRMeWRzenJMMWFzYnJZVmF2WjI3R0pMNlRISnc0VE5sVVB0c21XbmtuRldhUjRzdWREdDhyNEMwYjlsTFQ4RjdyeStqTzVpVTIrZE5Eb0VMYU9NYURPVnF0OVZhTEhWNHBraWQxcThoRUJkYVNSdUpqQnB3amNYWHdYUFFPWFAxQjZKOEJDNElGOSt4RHp4ZkhGZlhxWXlGcW9yc1h6L1Z0cWcvRXBROGMzeUw3N1J4ckx2d0hmOVlVYWVxczQ3Mm50UGUramlXcmo4dUp2OGIxdFBYOGJzMGY0WXRlMC9xS3hGUnhGQzBDNW1MZEQvcFc2Q2FYcldmQUI1bm9uN3puTmtoV0p2TU1lYUtOZkxaM3Vlam5uUHB1YkdudmVqM3l1dFE1cEgvdHBsSC9hSE0zcitnWm5QMWMzc2hZak8raUxJTWs4TnUvL0h6L3gyVUpjdXlobjgxeW5JSktBNmxrNGtSdFFHejFEN2dONHJvRzZWb21ad1Q3cHJjVDROZUN6RGdrd2VmbStvSno1WkMvU3lIcWJZcmUyNkc5OFU3WCtTYzQzQzVtWWY1TlpmaWQ0ZUtlWVRWMFJPcVYxQ3h5RE5pK3I3MnR4eFg4Q2JKeGdwVUNJU0tvelNIVlpwQUJmbmJvTnRtSGx1SGdyWlpDbnIwdDBoR3A3TzZneXk4MnJYS3YrTTZRbVBYblYzOXZEa1NrMmNpZCs2Wlpock43MXZFZWkvRDFJNXpqeVg4bnJSOStIcURYbFg5Tzg4aElqelpmVVZMTFVZNGU1ajIyRzVFMEc5Q2RvSmFhb0pXMm5oaWU1ZlpEVEx6dms1YWpyUXNJbFllb2o1K0lSSi9JUkovSVJKL0lSTC9IMEVrK3FrbW8vNzQyNkMvNzlSQUxBcitBL1lVdkFVRW54bmZOYUd5WFBEUHJkUUtyVk10MVhDbWRvcDZ1VmRFN1NyQ0l5L20zdTExQ2ZjSnpvaTduZytrTXgwZkk2YWRCMmRIai91VjQ3OE5CYTBrcGpsSXFza2R2RmNldzRWNjhOMG9DUmRVUHl2M1hDY2VaNC80bDduSHhZNzVWK0NZT05UUFc2SUoyZDU5VEZpMm9rbEVKM2RVRXhVd2tFZW56MmVyMUJQbktUcG1ZM0l0RnMvZTZtRHFOTDRuM0h2aUFUWEplZnJpbkFQLzRGeG5kSTVhZ3gxRk1wbStrK0M0Tm9GMTNEM2RmZy94bm5oL29HWElQQ2xvTnQxT0NPb1R4NDFNYStuckNOQWFDTURhNy9MNUhjNi9Gd1ZVcHlySktzWFAyU2U0eGtHQ1VtMkJkTHkySVI1YVJjNFp4MlhYREIySU53S25MYU9XZmFHVkYxWTV3WHU3Z0t4TDFpanRaTUJoQnlZUG1mY0U3WkxyOTVMNU5Ec01lcDBENnE4ZTZQL2Q1bVdEdmltSGZmVVlycTJuek1WNkNLcFNOSFlTdG5COEl2aTc5MGVYSDR2dngzRml2MDBrZTBhMGU0cy9NMlJWdFh2enc2QUgraGdWS0xhODhrVGovUldlYng0K3Q5WXJHT2ZBSGU4R2ZmTW81dE1EM2NReDh5WFFOWWdUb29kNkZQVVJWYzA3S1o5RnpmejlDQ3ZhVlpZUmViWUU2ZDRCT1pxRTg1UXdtNi9kTlhtUDREdTg2dTBkNWlNOGFmOVJRRjVOTmh0RDN1Mk41SHVuK1BQZDluM3h2UlJWd3hEb0xPWnNydlh5TmNSVmxSNXJtS2txY3JSdlNIbVp6eTZQVVpSWDZCUjVOQjI4UHdrVi9WbTAzbzFYOG8rRnVvK2dxenhNeUZ5SnBhai9Tcnl3U1M0bXpDOFNKM210WVVJMWpHTFV4MmZ4b05vYmY2S2VJNmNhZWYxWElyWVlZaUxTYVE1WWhiQ21jK0xINHZVeTBzZk5VTXo0dmRCOGdad0w4VEhLMU5SekIrUXNFMzBhSGRwUnY5ZXRlYTNTOUh2QjEyaUgyZXZHNzY1d0RKbjR6djR5Nk1hdGQ2SXR0b2V6cXorYXYrdlM5ckcyL3hWYThKKysvMDNVUStUSUM5OGRRUDJFak1OcEhpbDJFa0NNT0pnanAzT0k5UGdpYXNWVmF2eThqVTUrOXpULzBRL2hHbVlxZlg2L1RIWm5IR3M1Ri9Cby85TlJyQmF5cFJLVTZhdkFWTGJrS3AxMFg3ZFR6N1YzMGR0bVB1cStYZ2JkemZ4OThmcG5Rd1E2ajNzWVV0bHJEWTlvb1NZZmZZakZTUjJMbmk5K21paitSTVZ4OE03dmozWURQYW5Tc0xidFhxTjk4anhhenYvaCsyVERNY3FaSTVYN1pOMzNpT051L003d09Qak9PYjNXNmpBbW0zOFozU3ZrY3phZnY4dTcvZnZ5Kzg0b25OL1N6M2QzSi8weEdhL2Z5enVGRnhHZDJ2QmNmb0I2TGZyeUFwcDJ3cjNCNDRGR0VXamR2UHRHVVhUa015MDFKcnJFb0hVQ3Z3ZFAvSXlnVzhjejg4Mnl6YWtyN1RYSDdnd3R5Z0ljMjlIVWxVMXRMQTgxV3lzaVpDbFRzRW9EbE1kVXFMK2kxeHRxbHBUOFBsMmMrUFZuc2ptY1N1MC83RjdIc0dZdk5DWXpRZkVnNmo3SU1XbXNRdjB0bXF5ZmNoUXNyYzk0cmdWK0tqOFc2Z2ZFY1dRT2JKeE1PdVI1NDdhbzZmTDY5Yk9naGsvQUh1YU9rRStVZnE0Q21WaGY0Nzdvdzk4QXpYTGwzejlNOEg1RVdhaUE4TUk1b0tkMFRoOFRGWFROaU00YWRNc3BRNHYwWGtLbEZpcmpvVTQ5Y3BKRDRNZ3ltbTdtbzY5bzJaUHg2TjJ2U3o0Y0MvZ2JIRU9BWnJUZXcvZTBEbmxlaUQrenVxcXhzYjVETzRteW1uNG1KRi8rVWw3TU5hSFN6aEhwZG54WDQxN1F1cHJwblYzZ21QOGZlMi9XcERpU1pZOS9sM3h1NjBZaWxKTzAyZThoUkNBQkFXUWlBdGZ5TWlhWG9oQWdFVlN5aXJINTduL3o2NHRjTEZvSXNydDYvdmxRWmxrRUNPRnl2K3U1NXhUeGJBay9iSmtJVUl5UHFKbXhhNjJ4cW8yeGVseTd6ZVhNZGZRRE5nRWhMNk5ncE5wbWZCS3NIZmFZeFVEME9VQXZ4dnhHYk5DZTZhWGsxcnhuVVA5RllsZlhqbmVETnFBZlFDTTlUSmhOdXUwZldLMGExbjdYNitvYkYrNkhjb3FGWnVzUXBIemFsaUs2ZkJQZDVQOHExdmx1bEt6ejg3Wm5rRGpmV09OUElNZzlhZjJEcE5YZ3ZNSTFKdFd6UGRUdDc2RWZSZnQ1bkJrZ3dxdWw5RDFQdWVkRlk0cGloRmVvMGo0ZnV3WS9XNXRlRjNLY0RlY3BaQlBQRFV4eUVQdDRLa1d1Rk9yWVNCcE1OYWFoSk4ybUhIcmJ2YUZwSDlyYXFXZWlUYUFpc3RkdjY4TlgxUlBJKzR5Nms1cnlaMFVkMjgxOE5PUmliTHBCZWc5bG15cDdqblROQUxrbFlwaGVGNlgrNUhlTThPdDh2OUIycnFGdnd6bnZvU2FjK0hhb0JJbDRGcGtOekNIeW1DNkdNeFIxNHR1MXIzcjE0OC9xZjJOVk80VWtqbDZOZnVEa3FOV002MS9PUHc5NEhkcHYrKzQ1VmhNMyt6KzUvNlI2V21jNkZTWDFEV0lQcHdsYXNza2gwQ1B4VEFYNmNxdzNCdjkyMWRZdWFLSXRZTEJZMzA3dUVjSDZ3YlJacFludk9WWmJHODgyZGdWYUlvZXc1bVQ3V05HUjFGOTltUnJFdDhhVWQxWjFaNTV0TFB6Mk9aYWxsWUxtWGpuWDdCcXZSZzNYMWhiZTVHazJwbjZGeGlXUUZ5R3V2NzdEcWhiWHFRTU4zOXovZ0xxbHNjVk50QXRsL3RHWDZXRm9ObUFQRFdmMzF4MWZqWHdOQjcrMXZyRi8vN1JUamIydS9OZHdjamo5TVZrVzFuWkF5OUxXVHVWMXJ5dG9jZm16YkdxSTJFR0tvNEQ4T0pJbUJOK20wNE5jWHl5cjA5RHoyeVZuUmdHVXJOZlc5NWpZTnRvL2lRQ0pEYTgva1RPNXhVM29mYkZwSVd2UFdlSjZwcFhpNW5PSnI3c2RuL08vZTdaU3FtTng1dGZVNGVHQkV6VzI4VFJoMDFTOW0vcFUxWGhtaTg0QU51TlQyRmJFMUVWb3RyYStQU3hndndIYzRRNlF1dlhzZFYvWUNHQUpGRk9tQ3JiN0pCL1llM1BBSFJGN0hRVXAxd01UdUpLeVozcnF2WFEyWUxOZWVwQzdjdHRGc1JQSHRhdlN1SFpRVVh1SjVLckRVNitzYjdmR0R0cCtuejlyMzhlRmRtMk5rM2diMm8ydnZaZE9GWnRXcURuR2RZdnZZVGtweXZ0b25pdVlUaVN0TjY2dFFYRTRPRUhOZ3ZQK0ZkNUQ4cThtZ3VuYjBEUldEQ2ZSSHl2VEhLT05aMDYzVm1lNjRaUDF1ZS9LTVNBZHluUTB4RFhIS2ZRZmxoNXFkYXlKaGxESDNYNXZYK3dwMklmamxQLzlBUGFhK2ZvOC9vUDFTVGcySjBqMUJXN3E2OXNUSE5kdHhPaTVIbzVpUEZGOEIyMjJUcW85bi9VNGw0OWgzRkppYkxmUzk5cWF6c1FHQTVzSWp5bTJucTFBVDd4S1hGSGlEeWFlYlpFMXpzVVY1ODhPempqZml4UjN5eWVpMTBINm5GcnFzbGJ0L3orZzU4VDBWck45UG5ycnBHLzJrdmFLT3VINk0zWDc0UVJZU3hoVFNZUUhzWUo1My95SHNoMVppaFg2Yjk4S1k0d0syS0xMdlVUcjdtRDdYY0g5THJITlRzSVRaeU1RZWE1Z3FLaW91OER3UGNTdmpOVW93a2tJOFFQWnAwR0NEdGcwRmhrMlRONUxkWEFiNDBJOWpJQk9OYWZrTnp1QWhWcUhyOFptK3l0ejJsNWJsL1hSNnRVZGluQk1MRzZUdGRkZ2V0dEdxYWVpSmVocThob3J4WXhtakF0ZDY4TjMrc3VCbzBmQnl0SjZKdVNMSlBaSSs4M2h6RzBDczhFVy9EYlhXYUJZUitJVDl4d0w3SnRHR3JiRFU2L3JSYmlMWXZKc0o2VjFEbG5MQzdDWUVlUzZlVnpCN2lGYUpGZTUraW11T2xoNThjQkJPMS9WOXFINnRQV1NPTWFtZGZvKzF4dkJDc1VGZFNUQlgxK3poblNGQ1VQb016Tzdvc2QwalcvYTNBb3htTkgxYTUyWmp2b1FQMVpiRjZFNlN4Qm5EQW1haVBpeUtFaWZsZUdMUHZJQjQvQjhIUDRGN0s2WXJwdFcwRkMvb3V2Tm1WWEc2akVLbXNNc2YrL0tNeHBpOW1VRkxCaUNLWXArWjYyOGZqRTkxYk9Wckk5c2JMYURSTlFFLzVUcWcrc2Y2ZmdodFlKUzlwWWJmZ3p4ejBrYXlXSDIybFU4Y1Exc1NIT3c2TzJHYjUxZHI1TnBBUFZNYlI4QzQ4OTRBNnhVSzdURGRKWWpWOWYyVlJRSG9ETmpuV1FtbVJyeDBXbjQxNCtQeEF5ZkhDTU4zNExkaUo1VnZvYWJIS2FzVkFNUzJBc1QzNWw5Qm92RGNCRDU4LzErZXQ0TW13V1luR3ExNUwxbkZ1aFBDeXhaeGpqN2lCNGh6QzNTSEZGY3Q5ZU9vRy9IYTBOQmVybm5YMkdlaTlhV1gyRWZVNHg4SU5qOTQxT2VYWXpHdDFDL2N2bzcxejdRejVIMVhnMW5ubjA4ZVU3NDRUbmsycmQ5ejNuYzU1bXRHR3FTVGRFcnA0b1FvSjExaklrZGhOZW50R2ZzVTMzWnhyMTlRNkZaKzN5VGtUTHl6TllodlAzM3JQZjEvQW50N211Njd0V1pxbVR0OVRoTVluYmVvTVlTdWFyb1I2eTRGcjVuajZYdkhOT2M4TGxZRnl5emIvR083cVZSZkZQVHI2b3VYcTRHODF4eTNtRFdkM1ZkT3pKalQzL0lUSUFoTXgvRUc5eTlVTWNnL3BZeWZyU2xzeVl6bDF4bGNSZmEyeEhzODFTUHZjU0RPVDNYOW1DR2xkWXpubVp2cXJhNWpZKzlQdjhhTk5HQnp5UVZzREJVN1FjSk5vaWFzWXVlWXp1bGUyL25NazIrYzgyMVBzUTJlVGJVS3ZuajJaekMvNGwrWjAvV2FhK1pzMXRTVGN6UDU4Mk1TWWZrYWJyaUpzZDFvTTZrR1JXS29jRUpJdm5Xc3F5dmRLbVZxaTh4WUh3ZzdvRzU0b0NxeTJ3WTNxTUIyQlNSczFoVVE5NDBEa0d0R1F6MzlDQzkvUnltcks3bWZvNGxqOGFWcCtIcFl6OW85Tkc0c1RVUXpZdlBYbXVOeDhqcURlYTY0VlpocFA2bGJNSC93Zk1JM1dHT0RSYXd0eXUwOEZYVVlIc041dUlGR3lrOXl4K2Z5QVhwYzFTMk9ld3NNQWJuTWJOL3ZyWmJNUGZ5d3o3RDBrNCs5ai9TUWl4dE9adndyVE52YTh2QWJLM3hTdEpJcGVzamNwdnBhY2pxZGlqbHFsRWlseXliSjNDR3M3R3RSTzlKYTljemhyWHl5ZHZzd24rZE9zSzliTVBsdXNEbGJNU2wrVWxDNytjSDNYL3Y0NWR2aTBHcWg2L3BqTSs3ekp6Sng3cGtiMUZHOVpwNTh4dFZrWkQ4U0t1SkFXOUUvYmNMc1hyV1M3NWpidXE4ajdQaTg5RzE5dGhpK0JqRy9pcnN6ZmYyN2o2TkZhTTRUUG9jdHZFN09aTW9mTXN6Tk1kL1RLWU1GOFRabHFlamlZV3NQT2E5Z0xmanI4Ym0vQjlYb3pMajJuc0gxQTJsbnE2dzViQWY0Rzg1WmFnQnhYVk1yT1Z3Tmp3TlQ5L0gxUmd0TCt5K2ZBWWhIN21NeTZ2MjVNdlpFNi9HRzQzaHYyeUc0RXg1OUlwL3VLV2tlY0c4S2R1SlQ4eXZCK3AySFJoZUhDUng4djRndG5oZmpROG9RYWx2ZTVyRWM3SDE3VERscWhZQ0Y4endpUlFybk5XQmNqVTR0YlhEb0ZTWlk5eGt2ZDNXRG5CbEV4MU5sMHZlZytkek9xeS9kMXdXeE9CbnZXR2RyUDhHUS83Z0tUQURNZGNubnEzc1E4R0c3SzA5Kzdqc21VWkM4ZjIweHkzOVBvWlhJSGxOeHBraHp4VzhkOGNVbjlTMTlqaTlIL05jK296dnFLZWV4NzFZdFVqTXU4Uk5Pay9DbUwxUC9MVkJjZ3Z2eXVQWjUxWFBqcUlnalhoY3UvZk02YnJYUFg3TDRvM1cwcHM4Uno4bXo2dStTcS9iVDRQWkg5M0R6RGVOMHl0N0g2c05ydnVIajdMYUwvbU9YRjFRbkZGbktMKytLejFMUERacUI1RjhML1NlbDNDUEhKOEhhOVh1dEhydFlDVjl4NnFmNnQvK2FPc2ZyalA4WU8vTjZuWHQ1WldZTXg4clNvenVDNnJDQ2hqVE9aMnhHTTlDTllxek9UVGVHNmRZRk1xamhwYmZKZnQ5b3g1RGU2Z2NONUhWbUtvLzI1V29WOUhuQy9XbGFJOU42KzNpNzIwMzRjOC8rMzNQclI4M2JBczV4MU82ZHVKM25PK0RRdloyWHV1ZUZUT3RXeXJhMFo0ejlZMlgvdUhLWERYbjRxSDF0RWpHb2dUcU4yNlhmZ3JPSGhtWHlQbDdRQk5kaThQRDFUMG8rdDFVdzM2a0JLcys4RjI1Q1Vxb1dpTndYdkZhSU5RL2NESmE0MnQ0N0FxekNYeW14M3Q1aUYvUWc2Nis4VzIwSkwvRlZWdXAxNzJHcWVDcUVZelRTOVYyZkw1Rm1ybWtPU3J0UC9MYURzd2h2RHZXQi9EcHNOeEF5ckVXTUZNRnZGSG9NSmpyUHpnbS9yWnZBSHdwcXlNQjdsUXd5NUw3ZnArY1kxMFA4S3pkQ1Rsenhza25NU2pqRmlQZjdkTzVtazlqNDExSGo5d2szdmhPdWFyZGxabTRLRENOdVc4ZjF5R2QxNUtWNmdUV0lraXo1OEI2RzJmcTRUZnlkTEkzcVk4ZzV6ejIyRndyM2VkeFRQZmxzYmhtejJ3UnNQeWZIc2tjei8ycGtRYUpvUlhnM2dwNlpyZldsZm9ic08yQUpkS2J2dmtOVkJDWlBhaUtHNHJ4Q20zTDZ3akYvU0wrUHVZdlMzcW0yZnpHWStxYXJCL1pyYnMzeGVkbXJ0T1BiODJ1NUhCRENZcjV2RCtmWnltWXo4M3l5cVJBSWJiTy9ydTBnZHl1VER5YnhOVm9COG81c2twZW11UE1sSFB1cktkektPMDd5M1Btb1BveU1kRUdlTXJZK2NyUGJRR25ZOCt6ajl0cHhpVldjcmJxcUdlU3RhQ2N5S1h2cTFsems1WDJmOG0xdTJqdHZYeVVjaURVcXoyWHF1Q2N4OXpBMTFoeXIxdTJEdFZzWXFtcVp4MmIyRW9ETTRyS2F1YjM0QVNEbGY3aHdrd2wrRnRwWHJlVjBCa2FGQVVKeWFGNnM0QXFXRFBPd1NnaU9kbTdqUnEwajlPUHoyYU1ON21hRlorOW5aUDRBZWFXTitRYW1QcDJxcUxjWlJqQ0VqOFhPcVBmOXVPMy9maHRQNnJhajI0Lzl1b3FCeWNva2ZyMkRkK01VNit0SEZ5bjMzaWY2TUFoNkRyV1BwaUhwK3M4bldVeklYQmQyTlBrL2tpTURtcElkTTRqenMyMWl0eURLblpOR3ZGM3E5MzZQcDRxeG9NVWl0UHN2SmZOVDUxenoxZFVzNnE1dHk5eHd2M1lTMURxc1RrdGJCdUhJT1VjSXRMZjdMRmNneEQxdWlCQnF1K01DdXFhd3Rja0xKZk41MzhzL3FNY0pVOWdneCtrYmcySytualpVc3NVeSsvd2IxUHAyak9ZcWJ1Vzl6b2toalZPdmM2Mi83WWM3OStXeHNpYUhIamRJSWViNHprVnRmbm9CTmROV2sweE53N1hnbm1xK04wMHRvRjVqRVd0MHV6TWZHTG5TLzJidmdvU1k4bHgzanpYeFFtQzM4SHJ0eVRucFRnaUxmWWQ2NFA4clN4MmYyZXFoSStZczZ5em42dk9RckwzZmI0WFV3bWZ5VGhmcTlkWW1DcmVzOEFjVW41bThveUYyaDk5QmliYWdYS1RQZVo5VVhLZW1EcCtBUll5TVJhK2lwYkllYWJ6TDgxK1EzQ0NnUHJPQXpndnNsNUl6Und4NDF6TmNUYkxDcVJsS2pnMWZiSFhSUVhxV1RjNVZwUXp4U3hlbHdOdEJhK0xOcFQzaHZiV2FEeXI3U2sybVN0TGxmZ3ZVL0FGZjhDc1pOTGFZTFBWTEpzN3JLOHVWMk90YmlpSDFjUTJtVGNVekNRY0FNOEpSbzBlMXdHZ3FsSlZsUExBRnRWUklidTMxMWk5WmxKSGxlelducnQ2RGJwbVVuOEFrM3VIZGN2dE5jRmxYZUxQUU5zb0lIdTR1SDVYUzZYc0hnVkQ4aHRxN3FzSi85eUZhaG1iRTVQN3o3Sk9FMkFJSkEya2djclBuaUx1cFd6ZElLNVVvelhNSGt5RUVoeFZBZ051L242ajdPdytrdnRjNENZL3hYOGU3end6M25tbjZ2Nkw1Q21VVzUvTmFSYlcrdm1jR1p2eFpPZS9ZQVpPeklJQzNtTzFuTkUrM1dmOVZYbisrSCtMNy9EVC9JWDVQa1AxL2ZGeTF0L0l4Wk1pNTFzSjNwM3puaWRUdkQ2OEZuRVRNNjZLRFM2ckJaZkdvWFZ4V0xuZnAwSGYwSlRuTHNsKzlHS2NHRkQzb2Z4QS9kaTFyVFZPMENsSU04MmxMUC9sWnlTbklVZjhRNFAxSXVhNGFYMzBUR1BsMmpINFBCSURVTzU1bUpYZGVkZDBodkk4MmFJdTlCaGw1YjZDRTJ2ajJkWUx6T29hbWE1ZFhXWGo4UXJ0UFBNWWU1M1JCN0doSmJOMnVmNmk2MWdSTmxzVmFqejZHcStHcGZNQU5iREpFc2ZWc1A1dmxuaWw1TmtHbVhkYW5BbWVMK2ZuTkV2clZSeEw0MEhQOXV6OHpROFpGcnhMWjdCY2lpVThCQWxpL21lMERzMVNmaDhwVG9oMzRjc3dyYmpHNVJ3b29EVGIyb1hkL2g2Ynh4THM2VTBlc1VZQWNUWEpuY1U2QTM4WU5sc1JuU2t3eEx3WllETXlmcSt5MzM2b1U3c0JmSVlOZUpESDF4b0xkTU1lY2UxS0t1Q2Z1VGJEcUphdlljMmVjVFYvS2ZsTnFHR1gzSE94N3N5NUFqZXIwVCt1Wm12R29PT0lyOW5NeFFQNzdUU25tUWFKc1F0VVdxOUVwZGpVQXJYaGJqL0NxOUU2MDRTY3lya05PVXVxWjJzUkJveE1LODM1emZKK0NNMER6TkdIYTJ1cnNqajhydnltTnMrWHdIODk4SmxVNllQVThtTzVkYSt0eW0vazR4M2dDV21HTzgrR21TM0FBYkovendNVmVQUW8xMGRpeFZDYnR3RXJHejlVcVQ5QmtkZGRWbDJqY2s1R2RzMUFMWm54cW4rZnRBODNmZmd6RmJIZVd3M2JXdm5lcS9XMXRqU2VIU25ZUm1uQitTM3RhUTBtK1QxNmU1MGEvTm0vZm83ZlJheDFGS3o2MGRYWldmTGJFbXRkUElkVzNrTyt4bmt1cmp1bittQWs1Z2RPRHNlS2ZKZ2JndDdBSGlmVG1ldU1EdVIzU0hXUFJlajBVOC9XQ3VzWkFjdGJKSDFZZmRwWnpxYVovdWZ0ODFDakwweVY2YTNVdGJVVHJWdHJVNzlNNStHdVBrMkJ2OHB4M1JtbmtNK2hkeTlxNnJOUTlsRUpXdkxaYTRyMUZ2cUxEWnpxRVU1YXdIODZLSS83cGo3bHl2N0FUYlR4S0o1UjVsa251VlFjSkVlTmFSYm05Z0RMNzVhRCtmTnNRbFh6T1U4ZFlCTVp6OUFHcmtYN2FwbXVLOU1Ha091SFk2VDNNd3k4OEpkVUF3MXFqM29ENnI1bCtJQTc2cWsxN1ZpR1kvOGwrMFhnemJuKzIwZG9LeVEzVHozYldOSTF5TzZCeEYyZUdTOWdSaUFKSUQ5MzdYZ1RwSHJrSmkyRjF6SnllMmorVkJyL0lucit0cTZ6RlBwcm5xMGN3dTVTMk9KQlBiN1MwM0FScU4rZkh4akxxSDJxYldaYlhjNzlVRHJ6ZlBkenVZSGxudWUwaTFrdTk3ekRObmtPd09OQnpvbjgvbk1zY25iT2FjMDJEdHY2bkdKWmRTVXdTL2hENlo0MFFjTk1jS1ZPTnowelRzNjB6MWZ5R3RIWmE0NzN0amJ2aytmamNINll1U3ZVNEw4aDAyV1gvY29Jdnh1TjNhMjFwNXhjeTgyMTMwZmpNRVQ5QW8xdnkrc0ZWT3VHckMvMUtkMk1qNDM3bEp4bUwrZnZ6RGpGS3R1TFFpNlBPcHdldGJnOTVQaklPTjFUcXlxZDBaUml4WXlEVG9QWis2RGIzM3ZOZm9SdGhlelBSYytNbDFUTHpRTnNISzJyanlJK0o4VXdGK3hhNFBNcFg0TGEybkg4Q0dqV01wOG0rNzBLKzNnY0pLMWxhSS9pWUVYNSt3Q2JwOGFKYnc5ejMwSFhGbkZONzZWbmUyc1NlM2hPQlB0RTFtSm5XUDR0aWFlSlRRbFMxamVoTm81cVY3VVA1YnArVURjTlB6eUdTV0NjZG93TGtPSDIxUmI1dlV2UDZRT21vbWVHaXVzUTIydkY1SjZJbjZ2bW00Vlc4aXhRbzMwSWZwSHFjWTFWWSt2Wnh4ZktlOEcxMUN2YmRQWjdxVzJudklUUTE5OEdYVXVyYWRPUHc1ZGVXWTlxNjl1YXpMOVhodS9MY2RLT0o0cnZUcFN2emlRUy80YStSWHI0Nmt6VytkZVVzbm5YdXRoK0ZsdlZ4MXNTTzl3SUhZbURNaGMvSFJpUGVDdnBHVllLZXRnZHNvK0FkeExoWkxzaitXclpzeWptZjhyeWoxNE0zekV2clRPMSt5YlZTK21WWGhQWjJrK2N0SnI0OFZpYXVtc05zUnYxS2JrWWRYMm1xMDkxUGtrY2s3VDJnd1E5dWJaeXdPWjA1NnF0N2FBeGlyQ05ObU8xQWdiMWZHNzdWTXdwZWQ2WGV6WHlzOXUzK25LdnhtR1g3K0VwdDdTdDE2L3piK3NmNmV6RGJuUzJ0cGdGVi9CZ0t2Ly90eDF3S2loYmZZRFcyZWNuanpvelZYckVrRHR2YnRUZVhxdndwcFRsMnNRM0ZiNkh4VFZGNzRHOWVIdnVqT2NMSEMvOWVqK085U1pIL3RaMW5yZWc3M2U2M1c4dnVzOExYaEg3dUE2YTQ2Mm9OOWpHVlZ3R2NOQlZuOXQrd1UxZGszU1htcjRaYjRESDFGVFdKTFlRZFlPbURyMVhHbzl5akIvRkVON082MWtjQ2Q4QjJIR3VOL2RwL3E4eUhieGIvRjlDQnkvcjNhaXVmVlNZaHY4cE1OR0N4TXg1elR5S0R5SjdMeUN4UUZrZXhIeEcwRjFXeFYwVmF1YlZqVWRkOWFnRVRhczJ0OHFZZjI2ZW41Y2ZxOGQ5YUZ2ZlNaNGFKbWhzcGJxa1pSZCs0Q2JvdVcyTHozZFdHL1p0NEhvOGVBcUpGNVhEZy9EU0paajd5OTg3bVk3UDV5Z1lueVJ3ZFd5RDd2Z3FoempESXIrU1BPcEI5MTZ0TG5HNW4wZFNMZUdVOWJEUmllM25xR2Q2a1c4ZmxVS3R3bHExV3YyRHhLNDE3M1BzbThRM1E0M3B4VGZSQW5xTDZXRTJiVnI3b0t1dmNSSnNtRDRqL2JjeGF2cWdiUU81eXo0b2lWV3N4Rmhqc3dTdlYvMTVuSHlTZjlia1RKbXFzZWhaNU9idmllMVRwek0zUVN2WGZ2cTNZVEg1dlBnMHc5M1g1UVduY3hSSTR2TE05bDBxK0VFbC9tS0pxMk5mRm05eTNoMHhxMjJpeU10eFNyZEk3bE5OZjdQV25yYWlJQW5qdWh4bnlEUlNEL2pkeEJwYzFRZjA3RkhzTzE2ZTM3WVlpMXdMQndCNHRncTk5RjgzbzF3bnA2SHhZREczY08yWjVjcWN0NStadmZJV2Q2eXgwWTg5R1hkRTh2aGt2QTFNSXcwQkp5T3dJYXNnMVJlaE0ycGdGV0poM2pmWlZKcFJJK2VqRThYWWJHUjlRS3FyVC9lY3hIc2krSzJBbjE0ZlRLWmFaOURROUxkcEdUYW5QbGFpVWw1NDU5eEdTYyt0R3VhVnh6eXptenpLNndJTzVnUDR0ZkhOdjFNL1V2QjMrb3hSeHExOCt6NGFydE5mZWM3NEV4aE1PTTlEM0J5ZEp0UHFXcExBM3pvOTdvUG1xRysxWlF3ZHJYR0pXbCtxY2UwMTBGaCtNMXNuc0NtTzlVRm5VZ3I0UmRrY2t0ZVdOWUtoM3JuR0s5RHJlTDE3UDhwMnJIcHUxTWx4NGp1bDNDU1FPMUQrR3VBcytEU3ZSeDBjNUpXKzd6WHM0NGx5K3JuWGZzc2FiUDZGRFhuUXpJeWs5MVZ6YmtiaXJXYlBpT1RGNEorRUxtcGVxMVBtS2k3RDM5QTRiVTF5WDljUnRXL28xNzN6UEZlNkJ6U05PNUsvUnlTSElQc2Z0Qkk2QWt0WmpQM285Z0UzV1lpRGxuRUI1akVLelFxenlqVnRzOXVrNzMvMGRUMWJXMkFWZXBvUHY3WnZqNVRwQ20wcXpZL1h2clpTcXBWelU2OFFOT2Z5WjB4d3NyUTFXVmRKanJlSUhhMkNnV1NhZGsrdmo1MVZwM2wrQlp4cHZWaUpjYkkrL0xwZFBRb0FmMlJWd0VoL2JpNzZudjF6TlNjMGpaU3NjV2lpOUl4YlNmV2NmdXJiMXRJRGJtelVnRDVkY3lqbkRiQnYzc2NWN2pXblZYWGNoeXBLWmIwWXFIc2JyZHhNVFpCVzMwOVY5S3R5OVoyN1ltWEEvcTA5anEwMjQwVklZOWg1YU1jYnNqNkR1ZDVuV0JXb3piMVBhRDhRbS9IY1RSOStQckxmczZ5aW4xbit1OTZFWG1VMmI0YlZVWVF6N0JSNTl0bjN6ZzlWN0lQMG5LMTRNTFdNd2NQUDNrZ2pjVEtleHAwSzUvb0tIMTU4Q2syMGhacWJrOU9zaUlHdmdWK2Z4TnRVV3kzeGJkakRUZCtNQ3pSQXpyaXRNMTdFQS9rMzRCeWM0V1B6bXNvOEhGVnczUTJLYjNVcWNkd1g5eXh5Y1JaQ3QyUDgyck9vKzZCcDZYWHJJeVQrRHp0ODVqa0VMQm5WbWZmMklmVGpaZjR1cnY4UXhXYzFuaEpmbyszSi9lRWtqQ20vQWZBcC9OdHFiT1cxbUd2NnFLQ05kQUtNTFhBamhCODRCWDUwcHJFZ2FZQVYxbDNSTHJRYnBSb0dWV292WmZwQ2dwODRxeXM4WnYyWW4wRmxkcVo2TGJjNkh2MUszVG8vUXdDYUpDUzJXUTdhYkgxTXRLVGN2aGszek9QNFg5eXZ0ZmxZZm1tdGlWNzNraGVxeFRtUEpRNWJ3U0YvaGNma01UbWwwREdzVzZmbm41dUl2ODB6UFZlcUwwWTVRNW5tSmNPQ3VKWHJsdFZyMURWendYSzl4cnZpZGZRVW1NYk9NNDA1TnUvS2Y0ejNyaDdoeEFKZUJzRmYyNlY5RUxLdXZBNFpaR3UvSUxsMitSd094UEhBWXhHa3VvclZvOEpteFBjOU0weHhNNmp1Mnd0NHM4OWluZlY3Y3RjNnZJRTJhaGJiTWEzVUhFL2wxcldQRzhxM0lEUlZCV2RBOE9BWXR1cXMyb0RkNjBPMGJMdmxkWVhxdlprNzYxOVozVXpXc0JXdnliUGllWjc1Zm9UbkZFdGZwaFZ5dldiMDlDL2lDY3E0emF2V2NkLzQvQml2OVFGWHZyTHhiUzBldERsV1haR3g2cWZRVnJhdTA3K0pMYXp5SE90aXZhdmlJdmgzKzdiVzhPendlZzIvcTBkQmM5VEV6ZjZ5dk85WkQ1ODd2YWFOT0wrWURhR1lrdFhWKzhqdHc5eHM4cHh5K01Dc2hubU12YlkwMDg5eGNyZHJ4N0x1SW5DV3dEd0djREh6WHUxSXdkMmJPSnl6R1d5M2JLNnBjUGFhOWI4cnIvbVU5Y3VESnRwaTIwaUpYZUpyS3VPSU9mZUJ4SE1wYWNkUlRPenRuRVp3SGxBYkFEeEZvTysrd0txMjhPMWovSms5TC9MUTZ2MkdDZWV3Rjl6eDU3em8zVXo3a2UwYitiZkRETUx0MzB1NWtBRmJEYmo4ZncxZlYvVWNjN1RIams0NTVEcGwvRkMva25jcHEvWFgxZDhUUFlkOERRTnl1SnY5aVV4M2M0OU5xMFRYbWZnbHlLY2J2YTRWK1NxTGc3cWNGNnRYcXEzM3UvZnd1L2Z3dS9md3UvZnd1L2Z3dS9md3UvZnd1L2Z3ME42RHJTMXJ4a3dHVG5JY25qdFAwb2VWdGNrbG5rU2g5ZFF6VzBtVmVxWEViOGxtVGFtOUNoSVV1ZXJzZ2ZGU0NYZHZJYzVGY0xlSy9KRmpTNEFiRXVxczRqME1kMFN4cGVSYWxUR0NQS2RvUDl4ZWJZTFMrZGM3OElObXZQWHM0eHBYcXNmVm5BZXVXa080NCt4VjRVNGRUR0ROaXJWNGdHOEJRWTNtTWJXNVB2Q3psOVVEci9VVzJPY2tHNXJUZFlJY2JFRDVlR0xjSGNXQ3A1L3A2MWM4cTdTV3hzNjRCN3g0eXRaM3hwUlRqdVpYbkN2MUl0K0gyWG1UdmxieWZVcWxXYzBhTXdQRTlwZk9jRlMvWHFPVTE2VDZ0VWk4ZDdwRFU5N21ueHUwOVRmKys5aE10cHp2Wm4yVUNlZmZwTE1HZ3hMZlNYbXFqYlNYMWFZeWpYbXAvbEdXMS83VmVIQkRaeFI3bmI1MnM4WjVjYjdReWJPdDl2dEUzL2lPeU05bXJtMHRNZlNCWWMxbFRYM0dFZDRuTWR4UHJuTUR6K3I1bzBLc1J2S1QxbTZnYXZzUVp2RmJhYzhNbzlCRVRkZFprcngvZSt0YytJNFY0NkljdU9LK0xPUGZMMXJub3IvVjAyVFA2MnFHRXJld3JNZmU2MWpmcDZtK2NlMStqR21NUW1MbExXNk9HcjJYOFFGNGI1eCs1RFloUCtTeDlDbUUzdXNsN3kvanhvaW9IdTRsL2p4WW9RM3NaNllqS25HQlVDMXk0dWZNMFlmbkRELzZpb2I1blAzQUZ2UEQvelZzSDA3ZnUwcWVMN2dkck9sYTZhd21QLzdhNjhLTStTdWZtOGZOUHRWTXpiK3V1S3RNYzFLT2hZVEc1bHovcnovR0gvL3Z5Ly8rN1grK3JQemsvY3MvdndRL3c4MC9OdTgvOS9QZ1BmdkgzMC8rKzJyN2M1ZjhmZjd4M3ovZncvbG12dHBzL1JYNVUrb244WmUvZlFuOXJmL2xuMThHazhhMm5SZ0hIMlY5b0o1cEhId2IrdTA3cUxtdmhqdi9GSjJBaDd2cEh0c0oxUTNxZFpnR0RNcnUyeklSOEpYVCt2azZXMWZJcmZJYzMrSTM1bmwwdDU2S2RvTUU1bjRoTnlTNUZmMXU2UjY3N21HdzZKMEdpK2RYVWVzQUhpQnJIYWlNYjVHc1k2cEpaMXI3NnRwb0YzYjdDcDVvYTN4WVErOEE5aXYwT3RHQjVFeTMzLzh4NDNPS2ZJKzdxa0hpbW4yUXlQRnJBM0E0NURlRk51dHZNSzBsd0JDWThXbVM4ZEd3dngvWFFkTWErQ1RHQi8xamF4MDBzdC94WnNZbjNxY0t6S01TSk1ibTZ1OWx0b0M4NWpYUnhuVjZYMkcyeG94UGZ1NDc5Wk9ydHVDTXk1eHpNSXNoK25qOExNT01FT09xMFNKczZDbkVjMDcvaGZhTHN6TS9tT2gvQm1wck55WFArT1ZqTmxoeERpNHQxN01ISEkrdy8rTDVqYkJxWlhIWURUdFg4QjFuOHlMaXV1T3oxMi9reDQyWnZ4cnRjYXhId01mUjFqaFh4VTdZc0N2M2ZERjdYL1crRXlVT1RRUFdaWkJrV29yQWdlYU1HcTZ0WlBFdDQ1SHNkWEwzd0g4SDRLeVkzZUgzcFE1dFl4T1lVVFFjOHoxQjRrc2x5dXd6OEF2dnhranZvOFhvelZXakdOdWRuTis1aW9ISjcxL094VVgzYk1yczNobEd2ekRQTS9QMjU4THZWZFc5N1JqalNYWWQwTHduY2YwRkp6Vm8wbzRXdm9tMjdvVG53ekhWVVFYZFg3UVRPZ1JDRTQvMWlxL21kZm9iL2MxOW1UTnVnVldOdk5aZ2NkWUtKL0ZYcXRWRW4wTWdhNnZ6SEpyT24xTU5MTWFmTTZENlE5ZStGM2hxZ2dUOVNmbWYwSTcyMThLZDc2eEpiRTluNzIvVVNONXNPcGVDRTIvL2ZhNS9oRjNyRUp3KzlnTTFYSWR0N2VmMzduRG4yOS8ycnRyYVlnZnRmTWZTQmlxMTFiN2RWNmh1Yld2cE9WNk0yNjJUYndkYkZ0c0JEM3JvOU9PQmFoejhpVUxYQXJpVFdyc2cxYlplZTVUcGhqbkQxM3J4SnRWZXU2bzVYYW0vcklPZHBYbE5SM3lIMEtUSTdZT00yMm02Ukcrb0xldWQ4WGwydmpmeWZHZFg0enVEMWNWV29PZWxBVWNkMVVFRTNWOXYxZDlqM2pPMXRXVmd0dFo0TlJaYzRyNE5uS3luME81dllTWW15eEdoVjNYMU96c2o2bmRwcktVRTBJTzdNY3ZkaVhmdy9rSytGMzNFOUs5M1h2THRhOCtNR21GWFAzMmZmOXQ3YXR3WUpKdW5JTlhXT0cxQmJobVNlS0M3M0xQKys5cGRJUklEblFhcUZZY0oyZ3lhbzdXWEtpd3ZzV0szYVNsQk10MjdqcjRlMkdTL2VjQWhRUHpSSUZHV3ZTYmx0eHJZeEtkZTZlbVZ4TWNTLzl6WG01KzlnUTJCT2J3cmRTcGlhMXdIYmNLWGo5bDdzL0ZhQ1V0b3hxY3AxZGRjWjdQTDZPUlRmaXp3UFlKbjROTHUzcWN4enZnaXM1bkQ0VU93R3VQTDY4NUl2Z1E0R0ttSERudUEyRGpndUl3YnZwbnhNTkw0bStkZHdBRWh1S0prWGF3ZzFUZVFGMEJPcGNYUUQ1bFRYckJNNzUzR2FTWGNLWXliUktwL01nMzJJTlgzT0RscW5GT1B6c3UzVGpmN0t1ZThSNHZwcVFUVFVWQ2JaOWpYQituQXc3WGFlYzRSejRsSXZBbThtRzRUNnVyYnZPYTk0QXVVNDdZVldaZE1rMENudWdSSksrMTFsTmkzait0QVJYQ09CKzNMNzVrVTZ1QkplaGR6cXIvSHRlOUlyRWc1OTRycUZKWG5Qc3Y3b3BXZkpjZmZBSjlKU3M2SUUrZjVxd2FDWDZyeHA4UlhWY0xGVmhYSFZsNHY1WnoySlh1eG9QY2dhb0dQc1JPc2JpdTA4cUJuVHVJaFM4R0E5WlkwOWNCSGl4bmxQYkVEcUdFTU0yd01jUHZOSmtLak10eXhtdVlhejlrWll0cU44bncrMHllYXZhbmE1bmIvVlI4VEcrTTErM0hRRUhPbnM2Q0pEaHg3KzRDOVNOYXU0ZHRheE5hdUZzN2FNc201QlQ1MmdjTU1Uc092ZzdUVlJ0UFJ3RUswcG52MjJuN2FNYWFUOXRQTXNvM1MzbHZXSStLWVJvdnN0d1dKL2Q0bnNNN3JzSDJZQmVxM25QNEphTDExb1daRDRvVEdvTVo1RzcxMTBvZGdqV3JYcXE3cC9tZTFLN2xlaGVmNmFaanFhTG84U0xXbXZ1S3EyNWp2T2FaTndqQUtCN0FUWmV0OVhwZHlnYU1IblY3YjRUdDdqbEJ2R2s4VUgycE9hTE1keEsxbzRLejFBV0oyWno3YjIybGo1NXlVL092cDhzL0I2ZHV5bnk0TGU0d3M1cXc1UjQ1MlhxWUxLT2EzeWZvSW5rZGplTXI2d2h4dmFjVmVZaWk0akgrRVhMTmpiRjFudmNkei9XMVlpQWNnZVZFazhXcE9qOE9IMVBuSmUyZGJ2NG5teEpZQVZpVlZTQXl4OXM1cldqZTU4ek5jTWUrVGNnNXB2MnMxQXRyZm9ibVl2TDlvbkxRZ3RwN21VY1ltcU1EYjFBTU1vNkY0VGw4cjZkZWtvWDBFbitQWngrU3Mvc2x5dzIrdy81emw4ejk2NmJlWk05bDhESlR0Ky9qbDI2Sm5OUDU4ZlN2ZVcwR0NHandITE91VHNEM3h0ZmN5UEJUeXdWM0ZlVm9zWDZBMjBUZGJ6WjdwUmNHYytqSTVybUg5bFFWWmYvSWNCTWJBSHBmTjZoRGJ0M1NkK05SclI4dFhpQ0ZSN0RlSHM5ZHVzS2F4cVVKODEwZVFQbi9nU1RGWDNSbDNyUHBYdDM4OVUxTXd1Uzdsb29KMUdMVDFwbWVqbjdBdjUvb1dxMXJEN3c0M1ZQZVN4TmJEMG43eDhLUXZCKzNucHhDdThheVc2U1lYMlV2NzFBR2VUODRmNm5YRHJUTVpyMTV2Ky94TUs3WnM1c24yb3RBK05yN1Budys5bCtIc2RmNzhaNjlkbDgrTXh6MmlocllJa3RZTzVvVUFpOHd3N05TL0pOQ3pZem9BUVhxWStXVnpOZ2Fham12WnlVNzYvZmt2YmlkcnJsSFFSQXZpbXl2TVFWVjhqaEIzazJmMmxYTFJ1RHRzR3cyeWI0SjB0bkxpemZaMThXMHpJTEgrc3JPMWFiei84N1g5L05OT0czLytTQS83blArZWJOYnZKNnVWOVkydTRyT29ObWVuWEhmbURyMTBOa2RvZlhjQlI4QjVHRHNaWHh6VitZVjVLL2s5Z1drc1FCY0QrSWZnN3o4OUIveTBNMVZhK3JneE1xYks2STlKQTNsT0krNndIcXVPbE5FZjB3WjZtUzdSMUdrWUwrTUdlcHNxcllHRmxodDRUMG1NbE1WVXg4MzdoRjF2aWJxVGFldjdJTHYrMjdRUi8zaUxXOU8zeHRaNG03T1lUTzNzM0dhL1VaUmowbGhGNktIV09EODlaVmg0SnZMODNWbmZNTUtEaVhhTHYzajVyK3JMZS9sODR1YjdBcll2M2dyd2I1VzBiTlhXNFgwcXVFQXI1NWZqL09jZ3JnZ292eWpuNDZTNEZ1REZCUXdhMS8xZU0zenBHdE4reTZtQUs3ZnFqTTdXdDdVMWR0Q1crSUxQelBIUTliaFJseXhjQy9nTWlTRitldFNQYkgwN1RIbGVDTmVkNUd0c291K1FvR1pWSGtMSWx5ZWZ5b3NyYVhoNUp0cDRORDRaWS9XNGRwdkwyK3NoL0xEZThleGpmRk0zbzE3TmpGMHIzdU5ZMzJNelhyeFA5Q2pvNmh1WU4yRmNDeExPZGMzN1lPemV5ZjZER0lnOUI4QnZ5UnBFWjJzK1E5Ui9UYWhtMU5NRzlLOG5PbGtqMVN2VFlPYTE2aTdWSFEzTVk1UnAyWTRhdUttZk9KY1g3WE5ZSDU3ZHVQV01ZcnhDMjRKNlV2RTZ0eHV6YVFJNk83dFAxRCtYMHZxbnVBazlnVnB6aFphMGg0S2sxUkE2MTJ3T2lQZ1pxbzNCdm1lZWUxN1o3T0J0ckUrVDlmbllOYWFDdXp1RUhPZEF6Z0d0eWFpSWFyT1lUTWVnWk83TlRWcDdiS0xvNnZ5aHhJTlFHZnZVeVQ1enlmRjJqVytQYXF0Njl2SGtPZUdINTl6bXhhaUszODM1ak5xOHY5Sm5KNktPSFdVK0duSXhob3VUM2tOMVBFdWVJOE5jWmZpNG41NnpuSVZPZi8wN1J2aDF2bC9NVDFYdmNZdzROd1NkMGZYV1hoT2xHYTlFWmdNWk5neWVIWGsrTHVRZm9rNWNvRk5lcTM3OHlmbE9TV3V4MGRyaEV2M0xxN3FEK2M4RFJvZHlUR3B4MkEzM1FiTGwvaE00bmwzSmQwOFZZMWlTRnhCN3lERWRyQ2RuTExFTmZUbmFHNk05T2xsWGU4TmVrM3RFc0g3dmlSRlh3Z0ZYNEpCd203cFNFMmY3TWpVa2p0SE9hSXdteEpjckpCN2NlM01kc05jOVE5OEhUV3NWSk9odE9qMUE3WHlhb0tWZlZyY3dNL3pWWUs2M21lWVN4Q1ZnVTJnTi9OUXp0VDB1NFNzNTF4QWEvUWZVTFYxYjJZZFVhNHpYZVdhanQrY0Rodm11NS9UK3V1UFR4MWtOWi91amVXVC8zdUpCekY1M05zZkJ5NmoxV2x6YkFlNGNuTU8xMWVGZnlUN2JNdzNpSzRrZGpDZy9VYndybmtFdXFkTjA2UGtOcUw1dWczRWU3U0NXaDcxakxGd1ZBUmZTQU02a3NxZTlMNm9wNnBtdG1HdExlc1FmbC9tNkVxeDNLZjc0cWw5elQ0L1VrWFNkcU0rMFdHZkZjeVlWdEY5dm53SEFnZzhjb1VYVHdLcXlkZ3MwTUlSMlhzbjZYTnByR1pNcWNWaXMwTlpOU0Q3UVNpaXZ6M0h0cXNhSjR4a0VycVQwbVE1bnd3bTFXY001blp0a3RvdGlKN2dPcHZwVVJ6UGxOQ3pyMjVsYzcyK3BGZHUxZU9mYmlvTGZQbWJEOFdOMFdEQ2J0Nng1bGd2eVBwYm5sc3h4dWhOOTV6bkI3Zk5PWXZpSnZuSEoyYUN6NHczWERoaE9JbjVCRTZrdW1lcExiNkowTFBiczNNdVpVYUg5VWpicklWM3poZllmck5ocFdNWWdSbE5yM25pNjJGTzBGdklpL3Q3bWZQWkc0eHovd2Zva0hKdHpBdjBkTTQ2OVdyR3YyNmlIbzFqckE3UU83VlQ1WTdEVXozcWM0d2Z4Q2FJdGJ0NmVJN21wQzJNcisyQzFsR1lybFJqYjBCT3ZFbGVVMU8wcDF1c3NyamgvZGduYkw3QVhjeHhMb0RQYTcvcVRXclgvdjM3UGlmS0dTZnY4V1JtKzlVYytqVE1hbHJyOFROMytTUGFWZmFKWW5WZGpzM1BRaHZmTi8yRTNsQzR5bFBXUHREREdxSUF0dXRoTHRPNU9iWC9rVXM0UnFMWHpPUVRRREtXNXI4aHo0ZjhwYjE2WlBoMjVGc1AzV01TdnZGQjlhb2dmMWd5enVuSEZ6Tk8wQmgvbUdXNmpVUE0xci9NSFdLaTRVTGR2K1JpK0djSEZVREpmZklkMmJFZTZOdlhwVzgvcFUyMXVXeE0xVnFyZGtNMWQzOE1iU2UwNThZbGNxNGZxRDVDOXdiVmNnVCtockhkQ3p4UEVpaFNMYVpBOWRZWXJlSHJJdlBvMS9UNkdxMDdEWkxvTnVVN21YS0c2cTkxaGZpYnExM0JTU3ZvYXJVMElaNC9aRmNwTmNkdm1Wb25CcHVHNnpwa1p2cm12RDRxWkw5YWE3QXNmY000d3cxWEtXeXMwMHViNk5vUlpCS3FwRzZqeFY4cFZ4MlliWDZhSFlVZWhHSWVYenVFdllIZkZiUEJZUFVhM01jMDNkYmZZVEI1NkFjN01OTXZmNVJrTm9XVXpEMDhTUm9XOFRyNnpUbDZmanQ2RzlXeWwwRGx0N0c1cG92YWYveHF6ekxMMlkvYmFWVHh4ZFd6SVM3QWJ6cCtPdzhuVGJHSzdvcllPbkRpZ3JYa0E3b3JRMWtESCtxeXUvZE96MFlIWWFLZ1BDczJXT3ZIUk1QM3J4MGZaN0pNVUl4MUg2Wk5DenlwZnd4eW1MQ3JubE5CVHovYlc3OCtmd2VJd0hFVHVmTWN3US90SFFkMm1XaTI1Z0JOY3hwSmxlamFQNkJIQ3JDTE5oVEtkbkZmYXQrTzFvV3U2ZFd2QmJkMSsvaUQ3bUdIa1R4eG5RZmQxTnBQNVNubVNKTzVuK3JsZ2hYYkFsVVQyUDdHbjVOcTNzY2JuY2Q4U3F6QW5zUTlGcnh6NnlKdGVGKzJ3aVU1UTIyM3Fta1Y3eHB6LzdONitZUm0zOHhicXkwMjljZnZ2V1IvckU3M0ZnOFRkS1hRV3EvTUlYT2NacFRVV1k1SDFJOElZSjRqM2ZyUHZiTk9jc0dBdVpZM3RxYkJ2dnEwdHFHN3piZTNOcW55dXVSck1wemhmQlUvbVkzaGVNMTZueExlUEd4NmZDVHo1aFBoYmJ4MnNTRXlTblRWSjg0clB6VVY0bnZGYnNMbEoydHNESFFPVWVIUk9ML0pXVnN4ckhZTzUvZ01ueDl2MXF5eC9QMGthdnFmUTBmbE0wanI4Ri9GOVh0WVZ4ZWVrV2dUalZ4RDFJL0Vla2w4c2ZhZFBja0ZhdnlqbDZxYjJLemVuTVArLzBPOThIQmRwTG05bSs1SGthVUVYemJFWm4veDJOcU9DS1labTU5a2szeXJGdkNjWG5DMm10ZmRFM01PNXB1Z01oc3MwUHp6N0tjdFptTDZyNitpSFdybjhZdmdnWGJvY3BxeXVObDFNWjhmNExEYUpLNGN3WnpxTzBjdWtnYVpVR3lILzJrRFJkZFNaN1hvZHdINlZySEgrL0xpVGkvTkJiREdKVS9jWjFvZjR6UkhNZ1BpMEY3U3Vod0g0ejVoSENFN0RHVUw5WWE4YnJrTVR1T0htb1QzNjZUbGpyazlQNG5wcTQyRmVIWGdUN3M4RlYvUTUyam5zckVMc3dCOTV6T3pIeDBEWmJBZnh0OVk1bHZaMS91MGZoVmhhTTV0VHFjK2xaeDJ3R3U5Q2lVTU8xaWZMYmQ2R0V2OUJ6MkMyaytXU1pmTUVRYXJyMkRhK2tuaGllcXFWVHlyRHQ5NWZ2STVBOWtyVUNMdlAwT2VBV1pldXZMK2lmVWoyVmJNZk00N0lDSGVINWJYeTlqUFpsOGZRTHVkU0xjcFAyUDM4QS9hZm9qMy9TSWY3bnRINCtkcm04eTU2K0RwZmx1eXRDdHk0bC92cVI2aHFKSjdJZW9LVU0xTG1ESlY3eWZYbnBpNzZPQ0diajY2RlJWQ0wvWGgxSGpjWmIvN28zdDJuc1dJVWh3bC85MVdra1RPSmxORWY0K25veFVLak42ZXhOV3pVNmxzc3RoeWo4TTFSUnNaWTZSdkl5R1BlYi9OMjVQYU1zSis0dTJUWDZ4dFdJLzd4TmorSTYwK1ZVZit0b2YyQk9xMkJOWDNpczdIQUd4TzJ1ZTZYRm9mUVMxYjJIdWRHWjNhSmFRWDlYNmxSbFhQM1hlNmRLZVZKRk9kQjJITFlEMUFIcGx6dm9qWkY4bkdqYjQ3VDU5UHdOQ3libitONDhRdTdMMzFuVFBiTWxiajgwWHBxWi9IRytQQlg0Zllibk9jU3Qrc0ZPVHZ4aWZuMWs2L0dCNVNnMUxlOTZueUJSWE16eHVpbjcwQzljKzJ0bGhuUGhhbXN2V2FmNVVnWkxwamhFemRudW51NXVjNk11eHZ3Mlh1Mlg2QzNpMVV0SHN4MXZXZWd5VVQwNE5tY0R1dnZZYk5FczFEdURYZko5eHczd0F1MlFqQUQwVFA2TWJaYnFxVFhFV09UeEhrZTRQdFpqMXY2ZlJTdjRCT2ZuWEZteUhNRlQyR2I0cE5DczdYL0ZPYTVVTzhvTndNQTNDaWVhV3pJbWoyaU5vSEkvZVcwQTJHOU9TNVN3am1HcHp4L1JwN3ZEZklVenZseWhzY0JMWEZibzloODBKNlFlc0Ywcm9OaVpXOWowU3Zvb1pYVzV5cXMzZk5Xd2lpQlhiMjNEbGRhMTcwanJ6bUxQVGx2QmN1TE0yMFhpcWxqbURzK3R3S1lPMjhmelBXRG1HODVmTnpPWDlwQjVKdkc2WlhsTVp5UCtIWHluUFRuejdtL1piemx5eXUyTlYvUGwyYUE1SHFCcURWQjNTc2hPVzlXazdxcWo4TmkzWDVxZkxqTzhJUEZ2Rkk5ZHpucno5MVp6NDZpSUkwWTluSzBEN3F4SG5ZdDROOS9uUVJsYTd5bG1sN1dCM0FkcUZvczkwOGxmcElUTzhQbldMVFhBanlvZk4rd24ramFNcHpvaWw3dngxdGoxbS9tOTJRLzFiLzkwYzQvZzB5djQwYXZzbnY4MW12bjFrclVxd2VKak4xYnp2N29IbWJGNzNsdS9aZzhIOHVlTmNXUkM1eTU4Sy9FbDlEWHRKdmNMVGVlN3hhclZ2dzZJYjlmNEduM25qbWQ5Y2c2cFNHN2JyQ0MzMnZLejU3VzNpczljK2g3U0RNbDhuT1dkVHBYdWJuVmdtZjl2TXJ2UTdqbk5keWplSDVrclo2akg1UG5WVi9OdnFPZkJ2QTg1R2N0WWZYWC9jc3puSzk1eUhaQmhYb0d4ZEluVXphM2MzdldpODhXZUMrYmpEZmdSdHpEOENBUnhPaHBodTJwOFd3Rlp6ZDd2dkEzckI2WDA0dS95K2NrKzMwLzNtNzRPUktiR09lMjZtd2ZkQm5IWmpIMzJiVm52SGRYbFBQRDY0aWVDSTJ4cnVDRnJ2WG1LYmNuMVd0emM5ajZrZURtOHB2aWZYSmZLL1VjZlIrc3hod245M285cmhWOGZoSEYzL1JURDNoTWhJWVo5STJyYVpoVjRQNHhqUU94VjdjNTRtdHlLckg0eTJPNk1rRmlYZXM3WG1qaFllRHhnVmlWNTRjenl2M0N1QVRGN0lzWEJ5c1NxM0l1UkJKL1NyVkNtTmZReVBjclFmdHA5c1o4K3UyWmU2cVZBK3ZZN0MrSlQzTVRsSEJmNGpsTDVxT0ZwaHF0djVvZGN1YWlRSjNCV1dWNk9MRnJiNGlQMXo0N28rYXF4c0cxKzJzTXVrS283b3pBaSt2b2tadkVHOStCWGcvOURTdytGM0ZpeGwzTk9FZUZUU21wRXhEN21PbVl3cHBCRFFEMnVRYlBMa0diNHBubVd2aitPalhEaWhoODZqdnFZbTNCMzRCdFovTmRhclNIV3R1SzJvT3FXc0NlclNuNHJiUWVYb3dScU5hcjVuNHo2OWsvcHU0aGNKeDFhNHo4YzJ4MmhlWm8vSnp5TTgxd3A0R0pGc1JQZWJaMUd0RDZDTU16RkdsaWNtNkcvdktjKy9mTy9YZXByOHJ1ZDVxZ3hIUDZNZE1NWjdoRk9wZEo0MUQ2UHBtM1FzTFNsdGFUWmV3RjVOMmRLTVptSXp0ZkUrcUxhRTRNZVI3bE5rUjlza2VqUUozdUttaFAxZEFydThWMyt4QmRzNG82Y1hkZFcvRkxkRkR1MU1LcFVJdktZbTVmalVzNVJZcDVFdS9DdmxhMWlmdGdwWlA4Ly9Ud09aWm0vK0NieG81cjAwbm5IVGhsOFZ5UFhhZS84VzJVOXJxamcyY0wzL1RoZ2o1SUhJZVV0MkR1aVZsNXFzY1AybDBaN3d2bkxTRHh3OGEzUjlxZ0RiOEpmRHR1ZW9DMXdGVTBFYnZvOU50Ky9MWWZ2KzFIWmZ1UmVyWmJXMnZLay9xTjk4d2pWTkdhZ2owOXlYaDlLVmFEOWtFeUxLUElQVGFBTGU5cysyL0w4ZjV0YVl5c1IyaTlVOTVCY2Q1TFprQWl6MlRhMzRteG1kYlJwcXV6dDY5eEZ0cGVIQ1JvUjJ1K1NoU1FmTk0yRmo0OFgvRzNaVTZQbXMrQ2RETWNZOWxNUDNudUpJWSt5LytrdVQ1aTgxREp6SEwxZlJ5YXhrL1AxbjZFOWZ2aXBmNE5TZGRtK2lsWDhsNUVZbGlTT3cwbVU2MHphR2o2MjNTNjRYVUQyamZOdExzRmhtcWlLNEZLcnF2dHcxUmdWOG0xWU83T2M2SUk5TFFuQWtzWTlVeXc4MlgrN2VBMSs1Rm5UbW1mVU9TNnZIZExkYVlnNTZWOGFUdlBqaGxuVUVuczdpeG5PRUZsTTVsck5sZjl1UDBzWm5hTk5FZ01yVXkzNmdHOXlGL0NXNTF4VTlPOFBLVDZwSnRNRDAvbitWT01FMk9PNlR6KzlGdzMvK2J2b3hxVXNXZWdBKzJqVUw0czE5WTB4bHVtRlBSdnFuSktDNnhnemZPbVp4akRYRzlSNHZ1cTFxK3VnYjlVdktsUkY0ZlZDVzJreXhnc1VaZVRlY1FaanByRnN6dWN3dnpTd25OR0oyK0Z5dnlYNkIxUjdMQzN4MVIzZVRuNHQrbm1VL3p6RkdwbXhCL0EvdFBEbDVxYzRiQlcxb1RyVHdNSCs5VElZUlJZVG5BSzI1Y1lpWEsvVDY0RjJFaVNNMGc2azRVMlNlTGFzNkxRbkc2QnIyLzhrSnJKeG5WR2pXa1RMWWh2RFZSUHdaM2FlMjU0N1JwMHphVCtBR2o1dzdybDlwcmd0QytKSWIwazN2a09hSUErR2c5U0oxWTZodVRaMTl4WFUvNDU2Vnd5clZHbXNTSHBEdHZhRGpjdGpwUElhNnlsTFg3MnR1SmVTdGVOeEpYaGh3L3ppUjJoRGR2cmhoSFRFRWx2NnQzVTNFLzBudUswUU45MUsrRjZYb3Y5NVhXTkdhWjF2TVlKNkdiVThGOHg4VUU3TDgxcmZkeW85WE9jMHM2VmNWRkYzTWowZmJ1ZWlWVFA2V3NVWnpiOXJjZnhyOVhqV0p6MUdXcHdoZWI3RzdsNFV1UjgvUk9QamM5N25oQmJkb2UzZlNmc0RkWUhOdzhsdGVEeU9MUXVsN0g4Kzk0UjF5TFA4SDVCMGxJOVc2UFlCQnBiazdoL0NScHh6U0hsZHFHYURUei81V2RrZ1ZXdEVTU3REYWJjblhISWVoRnUwZ0x0QjArRk9mcTVaM3ZRYXdOY2xCcEZPQW5qUXU1cHFtdlA2a0szZldSMW5YUjlIdHJha3NSQVl6V0tncFZsVjVybnZhNlpydURFMm5pMjllSVRHMnBrODZXWlJuWDJXcjYvYURSYys3aXZVT001K0xaMkdwVGNXNTM2RHJGM1FSTnR5ZSt1LzVzbFhyMmJQRTN5SElpb0VTNXdGNTJJM2FtZzBVNzFwQ0JYT3o5L3ZVMm1zWExVS08rRFFYWHFpSDJoL3Vma0U3OC9LL2VMbGJtYzZtcTE1elZiYTlkaXgxUUxqc1RWT2V4N3FMWlNYejN1WFh2TTkxTWEybFNmdVdlQ1A0bENzNVdXL2ZhZ1R1MEc4QmtLNEVFZVgydk10RjkvemJYTE9lRS9kMjNHOC81V3ZvYjFlc1oxOVA3QmIwSU51K1NldDJ3OVNtdTZjbzMrZ1RWYnhnOTN2R1l6SDlsdmg1d0dkZnNSWG8xb3ZUS0dIS0IrVDRURTZJYVZ1cloyWXZxK0VrNmU1amJrTElVSjJnSHZIWjFGbC8xbWVUK0U1Z0VMT245ZUVvZmZsZC9VcmI5bStLOEhQcE5LZlpBNlp6QzM3bVhuN3pKbkhlZmpIY0FnTjNHQ2xvSi93S1QvZGxlakdLK29WaGc1WTRDM1RSU1l1eXpscnF4VkorekhybTFwVmRlb0VCTXVYOU1abFdpbjFiOVAyb2REM3gvK1RIbXNONjFoVzZ2WE9pcjF0UWFUSEdmdjYvMDlyVVorajk2dTEyejVzeStyRFJmbXhQTGVjUHFwNnl5djVrZFkxYmhXK2MzNHI3U0hmQVhmbFYzM0tlUE9XZ0huZjhPMTQwMlEwdDRBeFVFYmdLTmhQSUEwSm02aU5FalFyckNlMGVWNUM1MHBKWEgyR09uOW5wSE5GaFJ3ZkZUdkM1dkhLR2hhMHlBeGRvRWFaN3JqOWUxTWFaK213RjlKbkFYa2ZzWmNwNk54WGxQdmRYTStpc1ROU1pDMHRzQ1RPOGwwWW1IVzNkYjI1SnJCL0tuVU55RXpBbDRUMzJ3cE1POENjemxSekdjRVE3Q0gvYzI3RFhXVlJYNFAwUHpPYXovTmVoMDZxKy9LdkVUbWRvZWI0WTVxb1NMb3F3bjloUW1mT1pQcWh4MWpQQUVPREtvZnp2MGx0ZDJjQTlpWVk3TVVIMUMvbmxyVGprazQ5bCt4WHdUZW5HdDArMTIwaFpuMEJFVWVYWVBzSGtERDNHTDRmK0IraXVGc1FtK2xEM1BGTkZlVjk5RFRyalQrTlJnWEQraDA4eGxtdEEyNmxpWnNjVnF5eDg1clY2ZGVjN1NZUFRDV2FjMHBUd3BhV2lyYTBmd29MdmVIOXoyWFcxaHVtT3NJRW5UeWJLM0JjN2xCb3BEbkFMM1lRWkovL3prV09Udm50R1lMSEFNSllGbG5vYU9YY0k3US82eWtsZWZ2YSt0cmIvNjhrL1MreVhuSzFvam1uUUx2amJ2TDJmQ041Tjk5b1VrOVdIRmN1WmJ6SzNZekNnZkpqYldINno1cmcydS9qOFpoQ3ZNTEVOK1cxd3NvL3dKWlgrWlRNazQ2N2xQeWV1RjBmcmxJSy93dXJhTTZta2YxdEkraytDZ0sxRHRxVmFVNloxS3NPS2YxUE5lT2QxU2ZYRSt4R3FhdXJXekovblJUZmMwNENCTEF4cGxRVjZjelMwa2dNQmZzV3VEekdTZm5udGdodWdmQ2svQnBzdCtyc0krbjNmN2U2NktGNS9SUHJONTA4T3pSMmt2aVJmNDc2Tm9HcWI1MW5TWE1ZWkNjRExUeHlENkJQcWdYNFM2Q21TS1lQYlpSaElsTmFRNVozNFRhT0RidnVTbXZDVURkdE9tYmlHSVNaQjExd1ZjUE5UU3loaWxnS2liNktyUU5ZbnNibm8yVzFNOVY4czB4di85ZWQvVEI5SFlvMTExblJPTG56VmdGUEIzUHp5cmJkRDdmU20wN1lPam4wTmQzOU1iN3BLWk5mM3RPUjJXOHEzYThrM1VkeXZCOXVkbjZSbWRySjR3dmwvOGIraGJmTnQvanhwLzUxMXFsL0VnMTgxb2VXOVd1TFdSYS9JSWZSWTZmTml4MkkvWnFHcXdRc2RlbWF4OVAzdVF3UTRJYnR1eFpvRjFvTjc2VzFvWGFmZmlPWG1tZDZYbHVKY1ltVUtmejBtc2FhT2VyMmo1VW54Nk9wYW03MWlHZFV5WnJtWXRSZmZ0cE5sYU5yV2NmWHdRR0QvbzAzaDZuV3Z4dUd0dkFQTWFEWkxUSGs5WUx5ZmR3WjFRRmczck9qMW1zVlhMZWw1dEhlYTR2KzFaZkxnb0daejI4Vzl3U3I1T1AvZXZidDQ5WFk2c1AwRnA4eGs0VitmLy9HTVNOUDEvZlduZzhVWHpwOHc4N014VjZ4TFFHZWFQMlZ2Z1pIdk9XNWRyRU44Mkszc1BpbWtQUmUyQXZ2cGJsQzBYY25GVnhyQmVjcVBaeEhUVEhXMndiaDRHOWpkOXYyNS9pK3l6Vi9GQ2lxN2dNYzdRUHVzdDZPb3daUnliSklkY2tSN21teFVoN3I0eHJrL3BUaWlHY2ZSVGlhWm1PSTJESHZjUlk0d0pNUStXWk4rSm5iT1ZRRis4eDVwOXJ5M3pheGlaa3ZJT1U4NXpPbTB2dlpWaEZzdmRnbHIwSzl5QmNveXJ1eXJlMVJrVzltUEo0MUJUNmxuVzF1WVF1SnVmcFo3cFRHOXhFeTdmRWFQaU9GMDg3d1V6aWsyejZaZ3Y0QkxGZGVMNmwybkM4Sk5jT3pQQVByNHUyUWZzeGVPa3l6UDBWYlp2TytSeEZTT3NxRWVjU2tQcWtISnNpc01nVGtrZWxUNC9TODZoUWw3alNCNUZxQ1JsdXhsQUNWV2krSks0ZGIwS25Idzhld3Qybkgzd1R0R0xxNGF6TUNQZ2xvUzZvUnJHcmJzbDZiQ2lIT2ZUU1Y0TzIva0xPRFB2M1c2akdEWmZZb3lRbzUxUHJjUDNjQjJIdjFaamtuM1g1Mk5laVo1R2J2eWUyajd6ZWp6M1YyUDNic0poZE5pK095dm1EYjlSYTN1Z2NCWnA0anJlbVhPVFp2Z3NrWHVHTUs0cmtmUnJYUVMzUmp4RmNad3lQZVl4ZG04NTBTM3hCMVhVK2F2Qnl1VTUvNVRrMTdZZGhSVUVTeGpsTXI4eFp4T3FxUVlJV25oMnJHY2N5cmVtVTlkQXE0d0FvbnEyOGwvNExaNVJyNURRc0hpempCcW8zc3l5MHdETU9qZGVIejE2VnpDdmRucEZ4SmR3UnllUDd5NEZENGtwTGs3RWgvZVp3NWphQngySXJjeklObml2TnFKSHowZlBzNHpickEwNW5XWTFINGowUjUrd0Ftb2VUUnZ6ZGFyZStqNmVLTVNpZnlhdUpsYWlTRjk0N3QxSGNjNnVHZVJVeHowMXVPUDltdk5lWUJkU3ZGZWpPZ2g4cCtEdDl4aEluKzgzM2hxYVJlaXBxZkFLRENlZjV6V3lkZ2tiY3FhN0RESHpUUTl3Y25TYlRzWXlob3pVdVVlc2I3bHpBaitzTjRHcWFIdmRCYzhpNUtadStHUy84MjF4Z2JBNXBMUEduMDNxbmIydUs1d3cvcGNzdDJiRWFXdHpuL0hQRjNDUk1MMGx3cm4yZTE2TUdEdkpLMy9jYTloRzRnVEorN3R4dllUelM1elprOXhmaUxPZlBhTzdSZXhVOFZ1ZGFkUktuZVlsOW9uR2FEN212SVdyZjBLL3JMbm1lbTkwRFFuMUw1bEdla2h5aWxURDk0QmVPcFN5T1N5cHk2d3Rjd0hIak9sYUZXZVdhdHRrYzBmYy8vTHBvNTZxdEpka1BqNzkydkFoUlg4Rm1wZm54dXRjR3Zjb0sxNzJ3RlJPS3c4eWZzWXlUWlFlelQ2disyZ050RlNuZU1xTzRDZ2FTNFR4M0QvV2pmT2EvQWtheVpxeTBCMjdveGNPdmUzQ2Rmb1J0MUtpQ2tmN1VYUFE5KytlVzdnclVVcXc0V09XNWxVRFBLWW1YSG1Bc1JuRklQcE9FSnpsdm9QdG1XZVZlR1djNTlJUTJ1Qm5Hd1R5bjE3cDFuZWlQM0V6TmFsaDlQNVhFV3BmMW5kNDlzVEpnLzBDWGtPYVZhN2RKWTFoM2hkYVlyTTg4MDZTQTJseDNTZnVCNW5IdEpzT0huNC9zOS9TSFROLzJjNzlyZWR5N3FyR1I2elZZNlBhMkJCWkhXc2RORmZ0d3Fjdjc5T2l6ZDNvSC9pNmxiNzE4M0hFT1JsclF0R0lNL2pMT2FZVjZEdkExc091VGVOdUtNZkdOU1F4N09GU2pkYWtlQm84aEpWN0VUTE1SblI2YjExVG00YWlDNjk1eS92MHFjVlp4enlJZlo1SFk1UHRqNmlNYjNCdzF4blhySXgwUy8xdDg1cmxKc1dTZ001YmdKdHA1N1J4LzF5RzAreHMyUjVxcm81VHN5eDFPOVExV3RaWG45SVFtMmI5djNybThGbk81VHBUckZQZ3lLVGRDMHplL2daNEM1ZWVXTlFFTDY1dUZYTW4xYWkrTm1XdGIrNkJieGlkWHBtMVdXL2VXK2hrRGxkaVpHclhjeW5qMEszWHIvQXdCY0dlSGdPTThzUFVCbmJRem5idkg4Yi9VekpWK2VhMko5b011ZUtHWS92cFVycjhKVFlzclBDYTdCOVd6bWY3cDlFN2QxS240bTVzSTNvajQzWXhCKzhsTGRSV3JSd1U0SlNESDYxU3VXMWF2VWRmTUJVM2pWQ1YycmVuYjQvZXVIdUdFNUxqSHUvSWZ5NGtPcnEwdGdaZGh3dmxyTGRvSGNhd1B3Y1dmUFRPdVAxdkpyd09QQldoR1UrMWp4dG0vQ3BKV3M0WnZuMk8xUmZac0dVYms1RHZydTlaaFNqV0hzNTRJL2Y4Y1R5VzJqUTJtZkF0c2YwMHovb0x1ZzJQWXlyTnFEWHF2NDQ4SDVBSjZlVjNoMzYzcks4K0s1elYzVTlkK29sajZXWmx1OXRXYTBlNWZ4Qk9VY1p0WHJ1T0srVEZlNjl2alpMckZ4TlpORGh5cnZwV3g2a0VUYmJGdHBEZXhoVldlWTEyc2QxVmNoTmlQOFM0MDBlcDZEZitUdXFtRmVpclhOVlhQWjBNWXB1VHFmZVQzWVc0Mm1YSDRSQkdkWlIvTE0vMGNKM2RibTVUNGlXYTREeEpyUWpsTDBKSnhNZk5lN1NtMGo0M1Bhck5XMDEybC9lOGFXclcwWDk0ZEtkaFdvaUNKdjJhOVV3bEh2QnB5aklQZ3VSek05VDdMTnlnbTlqWXZpT0E4b05kbE9xMVVtM0xucXZIRys4eWV2ME5yVnVqSklzRUpmODZMTG5pSitMNlJmenZNSU55Mm8xemJlY2x3K2Y4YXZxN3FkbjZCVmVWQU9lU3NNbjZvWDhtN2xPbk4xY3dWTEVsSE5WZkRBQjIzbS8wSjNtTUFUWVNncEI0VnF0QnZXb2R0dmVIYVd4NEhwWndYcTJmR2pkKzloOSs5aDkrOWg5KzloOSs5aDkrOWg5KzloOSs5aDM5ZDd3SHR2THE4bnFBRlU2b3p1cEY1RWpPdEozM3Z6U3JVSzJWK1N6cHJTdTBWY0R1TVBoNFlMNVZ3OXhhZTA3YmdiaFc0ZTQ0dDZjd1kva1h3dXpMYzBZRmlTNjA0T0ZUR0NMS2NZdng0Zjk0ZDdiNC9Iais0eGpiYStMWldKVGFxT1E5Y3RZWnd6OW1yd3AzYWdEVXIwZUtCM2hUVWFCNVRtMHVCbjkwc3FRZGU3UzNRejBubk5hZnJSRGt3cUw2cUIvT1FuS2NmdURFcW4xVldTNk5uM0I3UFhMVzF4WGJjb0RPQU5ML2lYS2tYK2Y1RVg4TjhCbm10TEplcU5LdFpvMThEdHI5MGhxUHk5Y0pTWHBNYTF5THhubHJHcjNCcG54SC8zUHd3bS9MZk42RXoyWEsrbS9WUnByek96N1RwU25EWWxLYzZDdWE2cUUwSkxlYUpWUDhveld2L1lqeTRYWFR5Ykt2OWZ1djVYWjR2Rktob09RWmQ1dmpFODdPZWFTdzlzN1hqYy9BQ0crc0l6WnM1aWVIOGxPdmN3TE42clJDcmtmeGtqK2V0SFc1YU1OY1V6UFVWeWZWRDFkQUc2bkdEYjhWeFpreGlzYUxhVUVYZTJSTCsvYUoxTHZ4YkxRM2VNMTFObVZ0WTBncWM2SjIzZURqRHBqSDM3QU90T3pyakdiWmJwN0Q5M0JoUzNwdlV0VWVRSDRwWXVtbEZ3Y3E2NVAxbDNCanVSTjk0TUROLzVuZTRYcS9RRWMyNFFDQnZubWhiMTdHSVBUNjl0a09xWXg4M1B1eFVFZlBENzZmbnpmQVV0Yzc0Z2xldnpJL3dtdnozdWQ0SVZvalZBblN3dTB3ek5mKzYzYzgwSitWWUtOUFluTDAzRzY5Zi92ZHYvL05sNVNmdlgvNzVKZmdaYnY2eGZVL1dzYjk5My96OTVMK3Z0ajkzeWQvbkgvL05YNTJ2Tmx0L0ZieHYvcDc2U2Z6bGIxOUNmK3QvK2VlWHdhU3hiU2ZHd1VjWkZXSFBOQTYrRFpDREhaaWwxWERubjZMVElJbjNnNlo3YkNkTXZyb3pVb2c1eGlocmJWdVVab0ttNUxNMVNZc2pLTVBCRVNYSFM5dUg1MXNrWDVMZmVpcmFEWkt0NGlab0h0cnh4ak5SU3I5YnVzZXVleGdzZXFmQjR2bFYwT3ZOZFJnbHhTVDh0R1hKWFMxNzNSbnUzaE9EcEI5cGFEZDJ2djN0RlZvSGNDL1E2bFNDbDQ4WjBBK3prSGF3V2tkQVhiTkNXM0lmNUpHdzBVMzJlSmlFMGx5Zml1K1padC9QM2dPanhSTTFKdUg3REdYWDcxTmFTRzNoVFdHcytaV0Z4SnZRNlVjNGZ5OXI4VjZIdFhTQitxTGZlTXZkei9PMjExMDNmTEVGNDUzWFJCdlg2WkdqUjF3NGxCc2xDcGhYb1BCV1c1Q0N2RW4wbDlDQ0Z6UytuRElOWUN1YzdpYkNocDVDYThMcHY5QldhMGF0TnBqb2Z3WnFhemNsei96bFl6WlkwUkVHNlRkTlBOdWx4MDJFWHVKNVp1dVovZTJHMld2TS9OVm9qMk05QXNxQnRzYXBLWGJuNHlPc0pNYkhKVjlMMHVWdHoxeWZzS3FOWFFmb09YYWN1bUtRTUxQWUhWNWMrMUxtOU9abzhjWDFaVFBFWklURitEL3NLZWY1NHZ2R2RwaVZHWVhaaHJKOTZmcGMwZ2FJOVIveDl1ZkZ0YzlDQUg0ZjRjS0ljRmYvY044NmZIOFM4N2wxSlJkTlVqMjhOTVlUNUo2bUlNdWhSRGszZCttMnI1NHJHSjlJV05sdElyMW53dVRuU0JvTHBkcFcwdXZteW5TdlYyaHJoSXlQMUFaU29DU1ZCSktranV5dWk5czRycU92VVVGSVdMVU5Pa1o2UHdzUlFlSjRqVE1valdpM2t6QStZT3NwVXdUSzlGdWNha0RRbWJQZmRUWHNNeWlkRjFuZlFJMzJvWDFjVWx0Tlh1TlN4K0hPZDlheEIvWWppckZ0eUtPa1lHZUllMmYyQVNCTGpBcUF0bVN1MGlzbzBUdUVwZENXSnlrRWhLaWVxcTNmRTVtMjZLcEUvSWlORXUyODVOdlhuaGsxd3E1KytqNy90dmZVdURGSU5rOUJDbElTQzZ3cTI1RDRxdTV5NzFMSzZiVzdRa0J6UDFDdE9FelFadEFjcmIxVVlXMDRLM2FibGhJazB6MTV0Z09icmdWZVVkcXZRYUlzZTgzTUYxNm1SaVVoMnkwcTZLcDBiQjBxRjhoZ0IvdzdCUFdDdkE4a3FzR0poVVpUR1o3Rzk0MlFPaVIvbzZXMjNTM296SlNHT1Ntbm0vSnRMV0Z3SkpJMlVqcEdVWDZ5dUhRTUc2VS9ya0ZTdXp0UzNFU0JzWDhKcWpNTHpXOVh2M01zWko3N01VaG5nZCsvWG5LWm5GSGRYTjN2SFlXT2FObGFnazhmTTc5ck5ZTHU4T3NnYmExOFo1ekZRT3BvajIxRndVbmNlSiswR1AxL1BBK3BoUFBlTTVIcTJZZDlvTWFyZ2MzU0hHZ0hvZFNidEtMQVhHNWh2eVZBSXdieEZiYkhDL0Evem5BTGtvTGRTOGhXY1RsWFA0dTE2cFFYcWF6dlphcHhKVlc5RnJjZ0tnOHFRV3VqbnBIRkdjeStuanlIcHBoQm1tL3ozQ2VUSHArd0N2ZGhjdXFGbXkyZnkvUFREOVFXM0p1VkdHdE1uZ3ZRazFHcGRGRzJiMUpJblNTbnR2Ym0rZ21yQ29OSWVCdS9zRlRiNHJKc3FXZDdDa2s5QjNPOS9TN0oxQS9hT2trTlB5ZzFKVkI1Y3ZsM1NFMXZsazJFaisvdk1VaXNQNzNlMjA0cmEybUJEODM3ejl4SVpyWW5vRVN4d09RMzN4NGxyUy90SWQvUG5PK2p6aXlBVkZDSlE2Q2FvNm1lNTBTUjI3UTI3eFIyUmN2YzFQNFZTanNTdTBuZmgweGlxeDVEbzJ2RlhtS1FHTUlHQ3J4ZlE0ZmE0WHNKTVRzUHBXMW5SSHp5bXRNOVpySzFaRTk2YXc5OGViemp2dFJhOWZkNG9pOHh5RlpBaTVGQ2ROdFpPdzVzTFpSY2lEOTNNNnBEZTB3cGg3cVVOckFLVFNBL1c1elNzYXg5YzBFQjVVQjhCdkhKd0JGVWExdEszV2VkOG1uMUoxcmpOZVdGR1AybFJIM1dlU0Q5RzMxV3Rla3ZEVDVDVHVseXNSa1RleERoTnBONlhpMW5rM2owNDQxUlJ2NDdub1Y4OXU3OWZXd1BnL3pBT2UyVVIvL0c0dzFHcTFTQnl0SEl0NlpLbjZlcHJIRmM4ek8xMmwrc1hwSjRhNitoUkVGbkc3K2pmdXd0S3NFZExtRXRLdEttQ1Vwa3lJbzcwWCtDWENpRi9YRkpNR2c1ak5YV3prdmkxWnR0SEFhVlpKMXIvalltU2UwNXk0cnZaV3UrbE03bytLUGE1KzZBZjlTVlZmbjMzVjhkYVpaYlVHYnBPbExNd3VCdzFLOUl0U0tTYzFaZUU5R0traWlaWjc5eVhlcklldk82ekRaK3IvU3NtR1RNdUliTWVVVzREZEJxQXp6ZE1vSDYzYmovclBPYWxFWHRNb3d4NVdKMkVSZTBFaWFwVlBFZWVWMm54MjBHMURycGRVU05iRmNKNWxJYndnWHhSSzUrWFhrUDFwYWNGMUtjWlAzZUdBWEpQbGg4NW96Uk5aK3k1d0JyYU1aYm44VzQwS2FTS0wzeFJWMnh5dStrc1RHMkRVSDF4bjN6Z01xM2dqOG5jWE8vT1p3RnpYZ1htc2JUZ0VxVmZ2Uk00MVRuWEl2NjZJcEN6SDlNalVVSXJjYW55dXRVVzQ2SzdubTUxdnlKWjdKK2UydlFldXc1bEpPZmtTdnJWdm43QUdvRnRialpydGVCUElaUzk3Q2FaYWpHRzg4Y1JVRXkzdlM2bzQxdmMycGViNDI3a0FOcFlBdTZ0YjR6b2pMbzQ5MWYxMjlWbDBMN3pQbWw3Y1hqZzg3dk1YSVR0UGxYbjEvMkcwNDFmR2IxdlBWS0hCeWFvdy9MaWFCK3lIcUNYK3ZZaEd2K2lQMGU0NzBMK1FQVXNKbXNJdCtyNEU5WU83akdYdWYwa3RrenlTQUpTb3hYMW9sTHM1Ky96dW8xK3R2U0txRzV2S2RsWDMxdC9tZzNhdi9lWGx2WGV5YmRqOEp1RWJ1UmpTZHVvYzdLOGtCNWZWZzlSNVkrNExUOUc1QllVWkUyWUhXU014bFUrdG5udXIrWlMybEJUNWJaMW0zOFBzblZZbXJzN3dmczg4d094ZTgxNHVhU0dnN2tVdks0R2p3ZitsdXprZFh4SGZmSmZJbXdZM005Q3JvNnlMUDN1dForTUx2dm12ZjUzdk5ZVU95UHIvZDgvbkZuNHVKK3p1Vm9Jdm9zd2hQZmoyQ0gxR2dkVUxzZEFYU2Yxa3I0bWRqZDk1dWVaMUNyTU9PbFRCTkE3aUZJcHJPSi9iVHBkYlI5MklsM2c3WnV2RE9Ja210cnkxN0gybnZPNkR0dVdnYXJ5OTIzRm5mNnpHdDFxTXJ4K1VQcW5EZjNpWkFYZ2I2WC9jVGwzeGpWT04zRFVzOXdOdUcxUytrWmdFM3N4RHVJcy9nemVMNzducVRhRTVYU0RoSkRrNkZPT0dudEJqYVZpeHJNOWI2bzAwcjdsUHdlaTFHdDBQczYzd09IdTgrRFRDMEorMi9Wajk0NVpCdmtyTVM5VFgzYWwyQy9JWVp6RWhBN0J2Smpsa0tscnVDY05NaTllM2E0ZGc5M3I5M1djL29yYndJeUp3di8zbjErdHkvK1pBeGJGMzVYN1Y2ZUJqYmdvVktjSU9JdnR6U3VWSVI4UW1pMnRyNDlyQjhqVlpLanVGMzNJSEhCUForVDl2bnJ2ZjZwZEZTaWZiL2tST1hhTjVPaXlLUW5yVDIyNDBXZGUySng4TkMxK3pIdTFvNnJQemtDOTBqZi94aWZmYlllSE0rd2RaMW5zT252S3ZIWFIyYjNHeVIvWGdlckljMmwxWGpucWNlNDE5MlN1R3ZEYkhCTGtoaWdrRTZXdHdXMTdSUzlEeGhQZzNvaThlY2dzUWF4QXA3ckpPNW1jWFlydVpFN3dhZ05ibzU0ek10bEhkZEIranduWjZvM1AxUWVIVDNyT2VkOVdydmZ4L01lSDMrKzRaY0FmeG41SUtYZTJ1SHVjdFpic1o3Ui9JbEpiZVZ6Q0I2empLZGE1eGJtNGpHeTJRODYrNWR3WmZJYzd6eTMxZVNjQzJ1eEFDL09hSXk1M0JWYmoxM1BJRGwvQlBLVXZqUGUxTTRSc3JvcmsxMGpkZ3BvdEJUQXpNMmZkMHptbHVTSysyQUZmNXUvY3dtT3BoNjVaYlMrVjNyb0ZEYjl5K3Q4OGozVzZNTmN4SjNmcGV1QVJKN3JvQTNESExFWU1kY0RLUjJ2dVRJS2xtRjI2ZGdNZzczSEo1cFhIR2g4MzdYMlBkUFk0Tnh2UTdYcXJyU24zbS82enEvdXBaejFtRkJXYS9qMG1XQzlwSXIxdE5kNmR0dGErSlJ5TExmR3ZCWWs0YUVGbnNHM1hZalZoZDh3MGUrYTIrK2EyKythMisrYTIrK2EyKythMisrYTIrK2EyKythMisrYTIrK2EyKythMisrYTIrK2EyKythMnkrcXVkVzFtWU9KSGdWbUxPaUpLMzRtdzQ4OWYxUzB4ZkhPZS80bHVNOFR4VjFiQTgrSko1VmtFYS9pa3hnK2ZDN1hHbWx1eVdtUE9JVThqWGNrYkhtbE9PQyszSTk4ZjQxYVViMlppZ2ZWRi8vcTkvZWZWLy84dFhYaE8yd0U4VmNWc2VDbE5HLzMyZGs2bEZJVjhPc0RWcisvTGVkUTdmdXdiVHhOYUgvZ2ErK2xwNHhteGRUVUxQK3JKN052RXh1ai9QU2MrS2JkS1A0OXBURTY4VGZYNWlKUG9UTTZlTGEyckQ0VE9WS0NKcVhPYzlYV051akM5OGxZNXcybHRJOGJ2dGxTUWtwVnMvTlVtcWZoMWJKNDFsNWV5NlMxeHlhS3JsTGpTL3dkMHdMcGtpc3l5cm5Qa2RqQ1MxRHFVUzZSTS82RVd6T25GV2Q1S3N6SFlEdmV2WmxvNXpXQjgrTDRHRm1icW5NdnhiMEhhVzVUNWpLUWJhNUVuMWh4ZnVXaDFGa0Z0cWowZkJmYmtjRkU0dEFoY2NQc281NTl5MmlLcnZGZFVQOXkxWDdwZTNkRlp3aTlUaGpqQktXTXErSnI3K1g1dFlyY0RLTnovM0RwZmhielNyM3VhTStwb3Z5bWVKODg2OHFrVklEcWZlYzVWK1Z0TTFxbUNWQjdMVUtubjlLY2c1d2xvTW9FN2dJdmlWTkdyN2ZBcXJidzdXTjgzNHk3bUFXdlRHOC9aalBzSHBOUERWWWdIUXc5TFZxbjB3OGsxd0RaZys1SWNkVlI3TmtGZlpkcWMrYnpJREYrZXRWcDJOcndmbG5DQmVRVDVIT2xSRUZ6dVBWTXRQRVlaNG03NmtmK1RZcnN5cFQ2SU5zR1ZJODFiY1E0TVVnTXZjWk14cGZGUndxMiszRXdoMW8xbjlVNjVTVW56cm1nYm43bmgydVBxU3lLcUUyaUJ2MHM1YUhKMW9Qa2pmM1lVNDFkSmJ0VGdYcVR4SzhndTFTZlhwWitMcmZudkJTckRTNlJ0Y2Eya0hIT0tQUVlYWGJabXNCTVdoZTRNaWdPd2xreVRJTnhZTEpqU3pvZm8rMTc1bkdQazVBOGo1MW5rOWY1ZTR4TnRYVXEydWZDUmkvSXVhOVA3VG1LOFFyaUJ3WDZubDBkYURqbFp6cG82M3RzVXM0Y1prY0tjMWVHNFNpanpMMG1nd0cvd2NydHA5RStwSFdHL0t4S3ludG1ZY3hvbHhXY29HV0ZPZjlHenpUbVpBOXpPbWpBUHREOVVDWVBWVE92MUJlNGlYYmh5MzJ6a1dONEp1TmI1NXJ0V2RobnRlWVpLMG0zWE1xRXJZT2tZaTU5dWM4TS9ubUpRaGJvYlh1bWtUQ3VERXJ6ek9USnBmTllGZnNobnpPNjd1M0RMTFMxamVlTStIZk9KUnNmNHlRRUNmRksvZEU3cENQdnpodTcxajQwamMyZGF6M0Z4RFpMVXVWNGhiWXVTSVRrWmw5emZDbDUzcjBxNngxRlhpYWw4MHYyWFkzY2VjdnRSUG43MEZOZ3hxbmdLaXlvbzRWbXErR1c0VTNxMU5CcTlJQSsxMStvSkNNR3RLVmh4MXA3S2pyZHRGR1grK3NsOTdtMnZ2Wk04SU1Kd3h1UWM5Yno3Q041SmgrdTAyOUl0THA4enpYZGd2WEhwa0d1eXpFTVM0N1JDYnQ5NkpzR1ptdmoyeU90WjFwN1QzREE5R052aFU0UTc3WS9JMW1XazVuNitqQytvSTUwM1hrT1g3UDBIQ3Z5N2VNSmJNeWNjZ1M1VUF0ZzgrcDBUVVZzWDdSdnptSldZZ1AwYVdjSkVsTzRpVkszU002bEJpOEdQQ1BEU2wxYk8va1NGMlJ0bnBRaW1UWHhUSTVSMExTbVFXTHNBaldHZllnb3RiZ2tad0Y3aHZxVTdvVmNHdGs3RVY2TldIK00rRXdhQzJKVmkwVittTExlVGRKcStDWktLOGczMEo0NDhKMUMzMllPUEk4Z3JRTDNRSEd0eVZHalhGcjVQVUJyTVdSL1AzTXNRc1FvelhlNE9aNHh6aG9hWDlwUHM5QVpVZTQ4T1g2VjR2SXgwdnNaWDhMb3c3VzFGZkFpQVI1aXRQQWN2VUZsT3NzNFp1N3hkYldrTEVvbEREKzNYeTdrRGo5Q1c0bnduUEx3TUtsU2NRL0F5MmpHQzhqdGFUNUR6dVltU1BYSVRhQnUxbUQySjl0RDgvSzZNYUxuRDdnSGdVcmFmaEx5TVR3V0tOdGoyRGFlcEpyVWFiZ0kxTzlsVXIwMTRnMnM5cWtjaW0xMVBWdURYbnlwNU9iZHorV0dIT1FjYWgzQTEwUnpFSEoyOHB5elh2NzlzcXhxL3B5ckJzTXcwNXphYSt0S1lKWnplZlhhdWdsWW15d08yb0NjVmx2TE9Bd241RHhsYTBUeGt5TWxXUFhKZlcvZUo4L0g0Znd3YzFjOHQ1QjVlV1cvTXNMdlJtTjNhKzNodWkvTHpiWGZCNXhuVGNZZm0rUFNMWktPaXhzK3JSVlJuNUxWRDdONkViV0JzZVJ2cXZkSXFzcDJ5aHdPU2J3TjdjYlZPdHFuWkRwczQxVE90M0lmUG9Iend1WDc1QjNnaC9HYS9RamJDdG1maTU0Wkx5bWZxYmNHT1U5YlcvcjJLR0xTMGx5R2sxM0xFeExhcnRvaWRnajJRTDg1RkQ1Tjluc1Y5dkU0U0ZyTDBCNEJKeUxGdnVteHE1TDRiSmo3RHJxMkpDY0RibHZHNFF0UzNyQlBnTzh4d3dnQUg3Rm5HenRpVTRKVVR4am1GN2hVS1c2aEhJZEc1d3JPcGFFbC9GbEMxeUZRUWY2S25OK29aNFlLY0VhdXJKamNFL0Z6MVh4enhyV1djUVgzWS9MTVpONVZFUSttbFcwNngybUFiUmQ4cnh3clY4K21INGN2dmNaaitmdjBLQVJKK3FldlBVUEQ0NG5pdXhQbHF6T0p4TCtIN1libXBJZXZ6bVNkZjAwQnFZQUg4Z1BlcnIyWDVCbWNDMXlxdjhyeDA0SEdic1JlR1ZZSzNNMGRzbzlHOGFDdEk1eHNkN2dabHA0WHo5WVVYSXJ4YnN4Nk1Yekh2RFMvYlBkTkZ5UndlcVhYUkZ5R1p2WTRmODdlVzNldElYYWpQaVVYbzY3eFhIOXhiU1hHblJISXZWQWYrVFR6a3RaK2tLQW5GL295MDUycnRyYUR4aWpDTnRxTVZlTlU3alBPT0N4UEhiVmNodEVDdnU3dmMvMzkxZGdLdVl0WFk3TVYrM2V5eHRtL2wvOTROUTQ3U1FZako1UHhHa3ZYZVB1MmZwMS9XLzlJWng5Mm83TzFFLzRaQlErbTh2OS8yem1Uai9VUFphc1AwRHI3L09SUlo2WnlUMzNqT3FNR2ttUFNHSEtDb3M5c0w3anpyOG5CTTk5VStCNFcxeFM5Qi9iaStPTnptSVJLTlpPYlBYZkFkdmtxMG03Ym4rTDdMS3ZEWU5zNFhMc25tTlV5MFZKb0xsVG5nUWJ1YU0rMmZvaStUVll6M1lXMk1xZjh6KzVsTGZ4ZS91ZlpKeVMrVFMveTdhTlNWQnUrd2k4blBpTitQMWxqRmh2eFhpV3orM3V3TzFlMURtcEpFeFZ3RHpLKzdZbDR6OXhqTXdRWjN6eVQzVlpiQ2piSHd1Y1gyU3hYOUQwTCtqYVZjYnJWYythYStSLzh2dHI1WG9mVk8ybTlZa0JpM0lFcTQ3SmFnRTBZdEVGZVN2cjd0Q0lmYzBmaXhGV29Eb3c5THNXcjNMTUczTjdWNS9qdHg2NHpBajhacFBvUGtCOWVqVDU4UjMvQnFwWmdNMTZFN2NQc3pZNVBnRWRXOURoSWxIWFFIQlZLK012Y2xkQTc3OGJNSnBUaGEydEkxbFdxclRkbWx6b3NWNlZFeTJyZlcrRGtKbXMxKzdmNmd3cHpFclMzTzRWK1luVUovNG1KTnA2aHA2R3R4V2MyTFdLNGdabU1HMkMxUHVnSFE5NER0VmN2d3UzUDRweG9INlJtSC9pRjlzdktlMFlrOW1NeWYzSHg3TmxOYmFGcjl4T0ZacWN3WjcrMFAvQVpxVGRLLzEvdWFWR2RIU3ZHSnV5QlRjK01kOFNtZUdiNXZCdTd6dDZET20wTW1IeEo1NnJ3SE5iaWk2M3l2TzdyRHd2Y1J3MFo0dkpubGVmL1BkMXozMjlaM0VMeGF4ZCt2OFRYMThZYTNOMkhyVGV6ZFF0VDZvanJOTENxRk0vRVpmTVZ4VEt0N1FiRGJJeGZINEg3OWN4NDVUbWp1bmFqNDVPNEVMU1VKUG5zTkR0L2c3bXU0N2xzMy9LenlXWDdET3BSN040ZWdXWHNFWnRMWld0cjJoc3RabHdscFRiU1RkRE9zNEUvbDlYMW9qVTJ5MnFpc2pZZzVOM1pHajRJUzRYTGNwRlBuMWV3TzlYdXUrSmM1aDIxajJMYzl5UG1LQ3VjMGNHRVlWQ2ViLzU5eWM3Ty9WS3p3RTFzMWNpNzZQdFova2R4SDFUWENXWXJBaFdCcGhpclNYUHR1V1VPTTZKR01TN1NvVm1oSGUxMXRnRFQ0L0Y0UWRyZnRHL0MvUExObVBZZVRSNm12WmVnSldoYXRqbUhDTlVnazNObWtjL1pUem1PRld3WDIzbHNHenVTZ3oxR2k2Y09SM3l0L2lyVi9ueGtuaWhoMGUrbzVYNlh1VzB5bmlIYVErQ3pYa0Y2SVB0cjdhb3pocVhVNGpCQkZYSkZ3U08xd0YxMENrMlVEcHh3N1ptbGVMN1NQWFpmN0ZCdnR2Z1JzOFNCYVpCNE04SXZ0Wi9OMklXOWFteFluU2tGdlNiYnZYSnVXMDBNUFNWdEkyWlZLL0M5OC9wOXBUck9mZGpYU3Jsc1R2dHlWcFRQZ3IxNC9kenNhYlU5OEpsbkwzTHo2aGoza1lSNW9OeFZxaFlQR0g0OGFLSXR0bzMwZmZJWi9KUVdlN1oxeWpDOFQ1Vno2S0llN0Z1Q1lxODc2bVJTNXlJV2tmRHRmSlk2M21JSE1heUwyS2V6a05YdWZOTlFpZi9ES2NmZ1RQbGNkTk0zNDRYUCtucSsyU0o1MzlKMXJJaGkwSkFHdm5OY1VMdTNSeW1KL1dROXN2Y0o3V3V5L0QvMjJwbWRvL2FFK0tPUmhwUGh6TFdQRzl3TVQxbGZHTjNVZlN2TmZTckd4SithbDZ1UzIyVHhRK1c5SU1XY04rSnRKY0tKc1pKcmdqZHRTcVVZK2Zhc1Q0MTd2bzNub1BYN1BINUVuc2ZnZmRKRGFmMTZYcUJqbU9CbWYrczZZL3BiWDl3eTIxU1k3OE9jUnhjVjlDNk1KY2NTdVBaeFhISFc1VTZlaXVyeFQwWDdmUG44K085TjlRK3NIcy8wMmtqY1F2WWRpc2k1NVd2VE0vdGFmaDZaMWIxdno4eVNjeTA0TGRrNWwrS1cwUUkzZFJMTGxOWnZxdnhPOFF3YnJhM3ZXSTA2YzF0dmw1K1Y1a1JnUCs5RHh6cUVqb1FUNFh0YWhYNEs4VjJOMEN5WXl3Q095VzNzT2MvNWM1QlM3Um1meE9jTytiN1IrajJaTXQ3Rm16bERwWDBkbUdnSE5VQ0YxbXRyYUpER2RPWXBISk04NTd4ZlJERml2QmVYeTNGbXJ1MDFQS2MzY3lmNktraU1SWUVQSVdkb2pkWHhaMmZLd0cvVnJlZVF6MlIxVW9Iblh0TFhBUi93NFRPZHpxeGVVVmdIcmpVencycGFGZlFHNzY1aDc2clgvYXBnenFyNHQ4TDdsdnE4MUk2d05VOThwMzhLMjdYcXVKWHptWHQ0cmFyWFZ4NlkxMVNjQVNtcnQ5VGtOZUN6VmJxM3N1SmlMYVlyczRjc3podXpNNS9WNTFFVUpNZTE1MEQ5QWZEYjFGYXluTmZXdEhLOVFsWjdvN1ptRGZNRGJBNnN1TjVXSDlOZExlZXRnbGRwMFBzZDM2NkY1ZGI3RS80dU1LTW9VS3YzN2FiMC9USXY1OXBMME9MZEhwSGM0ZUNieGdrNFJ1YkE2VlNPaWEwU2MzZUJsNkhHUFI3SmQrZDhUYWhDZnlyMW5KR0NiY0c3eC9nZ2FKMWE0bmh1d256QzdmM084NkRQK2h3KzAzQ3EyMy9rbjJOWTFEbkp6NGlQZFZXcW45OHpHQmE2Q1hyL2ZOWjJFNnFHRnFUNkFxdktBWHh0SWU2c29uMjhlWDlpbnVDQVRXTkg1MGpZbkFYTko1bStkeldNUWwxZFNkY2VWY0xtMy9nTnV0dk1NT1JzLzBSc0w4NDhzeFdMK1plc1g3VDdKWDIxTzdReDYzOEhuWU9wNkFzdmJUalRvcFJyNWFDSjJKWHhxT3c3QlA3S3FNaC9waXNCeGU3UFhEV0tZR1lWYXArQ3A0WGsvZXVnSnM5c25WN29uWHExOVRrVEg5RVRyVkhUdm8vYnRnYTMxcDNYcnNPTFZiUFdYRU5EdUNGc1NQbWNiTzZNdmo2Q2M2NlVCNm8yVjFXTi9manBmYWd2Z2dTUk0vdTFTc3hVUHVQOHFmd3NuNWZsNmtqY250TVlsTmdWMzlZV3VJdVdWZm9XMUk3OXp2Tis1M24vZjhyekhuYW05OEZLLzdnZDI5ZStYdW81NUR5UGluMVRqWDBjMnBxWU8zN1lOUjJ3UTQrNXg0cllDbWFMQy9KTmF2OXU4NVcxVXBJcjR0dmZvZUJFekZEZm5oMWd2LzFlSG9haW5QYldtUmhNOUZOZ290eDV1bjRkbmZVanhsOVpYL2VWejJUaFpqL3kxT241NjRxNzZzZUIybEtDSk4vbjUvTWUzK2Y2Zi8weC92aC9YLzczYi8velplVW43MS8rK1NYNEdXNytzWDFQMXJHL2ZkLzgvZVMvcjdZL2Q4bmY1eC8vbmIyYStrbjg1VzlmUW4vcmYvbm5sOEdrc1cwbitUUUFRZzRiUFlVbTJqRjY1SjEvaWs2REpONFBtdTZ4blZBcDdsNkhwTG5XSHFQc1ZpMFRKYjZ0MGJiQ2JKMk43RUpyVkk5d291MURMdW5BZnhZZDQweXhldHg0VG0vcnFXZzNTQUFXTkEvdGVPT1pLS1hmTGQxajF6ME1GcjNUWVBIOEtzTEd1VVJQNXd4M1lKck5Zd1NtY0xXT2dDWjVoYmJrV3UzVjZPRFoxSDE0emY0K2RKNi95dlNKUWFwOWRXMlM0dllWUE5IV21JUWp6RjN3NHdDaDFzdkhESW52WVkrUHdpQUFhdjk5TGxFblRzRWN2L0xTUStqMEkvenlNWlB2azI4WDMyeWxZU2YvZllPSi9qWHM2aHZ4SGx0YmhmWXhDaGJ5TmNnOTZCU20vNWFuTG9Td3NNdlhVR1BYSmFHb3hjYWF0UWdiZWdybTBPbS9ZUFdvWUZ1VHYxK1cwSjhONkJydWdtYTh5OEkxOFN6ZTNtMHRPeG8zd3ZWYjEvUk50TUVUalZLanREVkt3YWZHNUxob2d5UlBjUWlRbUxlUDJWaU5va0NDWWQ0STM3YzljMzNDS3BYdy96N1BqN2U3elg3c1NqUWFFSEpKTktIaXUrVFJMV0ZTcFRGd1JuUFo2N3BIMXo0ZWZMTno1TS9OVmFNWTJ4TE0ybXdkUEZ2VHA1M1lIaXFqaFcraXJadURFbHlteGRLZUkrWnBSODVJa09vRDJmM0xjREZ2MWQ5amtIRG9rejFGbmkrbEV3TTRpYmMvZDMyZWJTejh0cngzSmZnSkMzT0RCQ1dlMDQ4NVZESVBReThPUTNNUWtNWEg2NzIwQm1Pazk4VjE1bngwV29SMEtxZjQ5dXp4TEZCSEg1NnRSSHkwM25lR09la1oxbWFHc29JOGNuUTFERFJvaXpwWURhV1JabUxIeUd1YzNqSGMrYzQ2OXNRek4yVEtVR3BuQUxJTDUyM24yb2YvajcxM2UxS1VTZDlGLzVlNS9hMVlJMWoyTkN0aVhSUzJvSlRhTFphY2JuYVFVQzFxb2s1N2hCMzdmOStSYjJaeThFUmlXZjMxZkZNWEUvTjFWWW1RWkw3SDUzMGVQaVpOWVJBWG9ZWlFsa3M4Rzl3WUNTTVN6eDd1UGJtMWZvdXRSVUZXNVZKcmZZaWFCcVhaaUw5KzZlbFJJK3lxNmZmWjE3MG40MFkvM2p3RlNXdU5FbVdPWkdrYkVqdmVYZXhkV1NGMmNPMHVMWEwrMHI1czRqQzJOdjNtY08wbEVrQVZmY2NrSWJNVXhKTTllYmQ5bTY0RldqTHF1bGhhOUpvRmwzWlkxUXVQS1JUb1BKd1RsYTdwVU9naEt4dnk3OGpIMGd2N2dNclR3RHNhbTlad0FxRVF1MisrYjNMNG9vRUQrRDJVUXkrbU9oTkt0WkZ3Q2hMZmJzVnM1QjVHMklOWTJiTHZ3eWcyRDBqR3V6Q0RMQi9YakJaQ2NtTUpLRVJwT0dLbGpJcjc0bmVPWkcyWGpjTjNyUU8wR3E1QVBNZjJVMmtNLytKKzcwajdJQVo2c2hpbHE2bmZOUnRCZC9DbG55aEwzeG5sOFlFODNDTmJrbENNRzI5akJlaVZnaGpQUXNmY0I4dkIzdE10MmJNUHhKWXYremFqbzlLSmpiSVNiNnhFZ2I3WXduNkxnY29LWWc5a2orWmd5NTNCbHNGa1grcVZhdFNUT0tST080T0dlT2NoOEMyYmJMMlN6NXlNSHpVWlZjb2VaSzFBWnBOS3EvbTYwaXkyMzMzbklrM1lHczNVbFBqVSsraGl3MzBoUmhCdWVaaXlVcUIrWmpEZVRyZ3Z4a29GZjhEOWtEZWFTSU9lYnU3ZEpwT251RjdPb2Z1LzNTcjVKZ29EZTk0VklNSFhXaUppbEF4Q2tMa0lJNzFSYTlRTWdTMXVMZWc5ZDZDTUhDeEhqMmpmSkdGTnFsVzRud21uZWp2dW9XVkQ3UjJMb3g1WE5pTDJFaldINjFCWEVoRnB2Z3MwYkhDZmsrSjF4aWNVZGxUMk52UGhYSkxDUFluemJwVm4wRXlOcUR5V2t2cGdneFlDNVNoeCtyV1R1UERsUFZJTHhmRnkrdStjY3E3Ni9aM1EraXdLbEE2Q2trcjN5Q3FFanJFUmxjSTRoL0ZZNDFjMkdnQ3RMbm54cFo5OG5RWkFQNCtmMk1neUhZL0kvTTFYWVprSWt0ZUF4QThkaHpuZEI1eU9pYmFUWXhPL3RWc3QxNVkyb2pLTmRXanEzOW51eWM3QS9XdWQ1YzVGR01TVEN6Rk0vcnNDeFF1Y3p6OXRMZXJKZURUb3VhemUvOXRlMTByUXM4amZpYlppNmtrajFTaTdsbkpoa2ZKbTVmZUR6S1lWQmJMMXZiTDlkcEc2K29oSjNNaGt5OWRCOHJ5YnhOYkdzN1hVRzdmZ212MlphbEI2YjBxN3oxcmMxVExOTkkvK01FbUZYSzV5bU1jNU5hbmZMUWE1TE9ia0xNL29rbWNzeEUrTUxvL0ZmOHVCZ0tRWXQvMWhXcURuZW1mTVZOUGVkOFVnQW1jMnB4M2F1ZS9HWlVyYS9KcTdYZ2N6bUtZMmQyWHJ3S2kwZDZpN3FLYTdtMUhJQ2NuZDNSaHZmTWRzZlorcFgxeDdNblh0WTlOMXlQZGFLWlVqTmRPZWJraStmV3owYmJ6cmRTRGVteUlkejRJWXhpMXUrandCaXFwdHIrdW1GZWRYSGo3L0xpa1Fhc1BmUVUyODl1VFdQb2d0blkxdWlNZkdkcmhEVFFOZmdtOTQvR2U4WGVwUWlqeWdwTk1wNVd1NUpteGNYMU5hRDhuSFIwQzJZanAxUVg1SHhXN1NJdGZBZ2JUNXR6TnUvVHRzbWhNa2J6SEpLKzhkZHhTRTQyMWRKekxZdGFaWHFSZy9ua2FEUWNQcmpLY3FVdGhWSllCM3ljcWhNR0pXc01OSG9KRXVqQnl2MFRLcmJYSEt1SmRibzJpc3hsZ041YnVIVW9pUEJYUU43TnBVMW83dXV4R3ZoY0pJNDF1ZXZ4V2cvakNpZXNzSDhGSFdoMUE0VjlWQ0sramFtZzhjVnkzVzR1dEM4MTRtRGVVN2ZMWmRrQlBrclhWS1N3bTBKUUQvc0ljTkJENXQyRUpMTTNwclA3MDhNcWVwazh1d1BrNnRkUi9PQjQralpoU1F4TG9xUzFXZzNnYlp4aTZ0d2VUakc2M3MvTmVrdzB5R3I0Ty81cDJJVVc4SVE2TUVwVHNyeDAwZkpaOTN5WjZIc2JieG9RZDFpKzcraEFxS3hQYjVxTlRjdFZ0QVZ4N0VWdVMxMVZjbUVYb3pIZ21XMWdiZWlXeHR2Rm1ySkl2YWEzZVVYanVVQitOZytyTjc0SDhEOEQvMk8vWWRvNy9TQndwUkM5N0tBKytsRmd4MExTSDdJZFN0cEFhdDRLZ2NzNXZZbFk5UmtQZXN5akU5bHliTFlub0d6YjQrdHBSNnppT3BITlFvZ0I2eWlZT0ZpYjBZN3pnRnRxZGJjMFRpT2diRnp1Kzc5eEMvZUhvdmRlMmpXZjc4MU5PVmVXaExCV3B6d1h1dTcwZUZZS3dYcUcwZzE4M3JNeUJGVGFVTFpzKzcwbjVMYXRLNnppZHBIVnJYTXZYcTExM2Zhdnd5bmg5SzlTZFl4N2tvVDhVL1Mrazl1NE16K3BDTU5xRmIyTDh6a1ArcnBrbUlyVFhRSk14SW5NZmxIb0ZxTWlFNWRrOVhaTTh4RXQ4MnNTajk0VTNaemp6UGh2eStQdjBoa3dZdndGRjVuYVhmWmlNenk4VjBqSWMvWGhuRmNIK21PcjVqcm9qL3FJWlFZbklkcU5IUzcyeEZxRjA2TzhXYUlsQnZDMU41bjhPQmFSL1dNV1J2TEVrWmZiU2RqUkdBL016TjBmOVBLZHlIU2VHKzJhMzVqYnlSUzNhUzgwek9oUENJOTZTSmQyNVNsQjJQOW1HU2p5MFZjQklYOGpOV1Q3aStCMWF1M1ZxZ0c2TjR0MnM1allybmVkNnkvVDIvUVN1MXZ5N3BXTzFMS211MzUzdEZkdTNqMmp2RjFsMmhuU2JmN1RtanFlZEVrZHMwTjI5alBqTGxUajFaS2RZc1dZL2EycUJMNjkwMUpBVG5KSXFDSkNMdk0rN0hwVjd6R21MRjB1K2g3cmIrd3lDVzA3ZG00K1VNVGxrRVVmTC85c053dFZ6L2V0dlAzZzUvYzBCbERvSzB0WVduSzd1Z2ErQXd4amhzRG5adnNVYUNxU1MwR3p2Zi92b0NCVGU0QjNVWnhJb1VmRnROVC84bW04UEo3cFU5dTVZRE5FZTJ1VUJ5YTBRT29XOWJyTUNoZ2pFY005Q2xuVjFYVWozZDNDTk1ETCszOXB4d1FQNk9mZWFBdWxiaTJvY3Z2VzUrZlpkZS84Q3Z6OEVKd0EzY3REYXUwN3Y1OStUYWdUemNnNFBvRkRnbkFKK2NOK3ZZTTI3UCtUa0FlNTJNWkdVVDJsTGhzRGFtL25KSW5pVUNNRU83Qlp1L0g5TzF6d0dEREZ6WU9mbTVPTWlTRndmb1hPM29ETHc1T3ZuNUZZTjFkcjlGalI2R0RlZDgrQllKenJiQjg5bDNxVjVCNjVBZmJnQXNzZS9ub010d3JrV29xNjdjMXc0L3hHZGdTWkpjb0lVMkdsdHVPbUdBdjVJREV3Q01YZDlid2RSMWhyK3llUmVTeU1SYWcrcXZmSjBHZEQ0NFlrbk9QcEN0UmE4TGdOWnIydThVNUFYNzY0blAxc0lzcXV1WSsyQ21Ob01ZQTRqanZGRlUxT1ZvemIzeGdSWFFNNTVkSGdCbjl4NTJ3ejBVYlpiMDkyNDJGMDhjS3VWTE90TzJ1Wm13cWFXQ2dRaEk2akszbEFyZzE3eFpSQlBOL0JreTBISUJUTmtwYXVzVmRhdTROaFdmRmI4NVExc0E1NlhrL1NBZHVGVjI1R2NoNVpFcWdDdlpmbk1vVHlNcmhBTndPMnhUcnBNZ2h1Q1lOaFhaTzduTUdhYTFlbDBETSs1MkNTME43TXJLRXNYNFMxSHY1MDhFNHdXWmh1RUYzWW1Ld3VlMVlxc280TGZFSjVrbEdYeTlTL3NnMStqVERHMGlRV0dNYXkveWZaTVYvSXNBMEN2ZzJWY0lNS0JvQTAybk5ZbzlUQUVxT0MxcFd1dld6dXVxZXgrQW0yeGVYc2VnN3h3MHJSbXljWVB1V1UzeW5DRnJobC84em0rOHFPZkdrMnpHNWJLT2dXcWNhTVJjM08rdk50V2lSN0czL3o1VFYySFhQQVRwYXQrWHczWFlidjM2M2gwUVA3MTNaV1dMSEd2bk8yWUw5dEdTSlBXR0ZPcEtFaVRLd25NOGpOcEs2dHZCMW5XTXVROU5tbUVqZEF6Y2w3V0RQNWJJZnBNcG9GYlpCVWxyNjdXSDRFZUNSSUlpWW4wUXNJUkRYYnN5cjFuUjBPem1BeDlWQlRydTV5ZlFRT1I3cldEVHkxd0RZUFBCVDh3T29CWGdqdk4zZStrZEVOdEJFekFPQ2pVd3NoV1o4aE5CckpIMjlDUDJMZ0VKQlFwb3pKOElOMnRwdkZVRUJwMkNMbWljMGM5NStaaCtlbXNmdGxYOEJzOXlyWGwzMGppNXBqTjNvcFdWYXdkRnFHOW51a0gvTG1nSVhkZkhFZ0o3VW9BMEcvYTRtbGlmRHNjSUZTOEZtei9uQmNEeVBiR21PZGxieE84eHdJekNlVkJLc2NNN212d3NycllPTmJTSEI5bG5TQXdnYnpsUElvOUpkajc5SFRSM1BWdGJjUEFtalpHcStBRnZjWTFTb0NwcURxOFhlQzZlYWZhWndpeG5VSTYvbGlRR2dIaDdwaG9BdEcrU3VONGkvb1kyTUs4M2RJaU40R0NKcTBVSFVaNFJCbkN0eVl2T2diOVpFWkFCaDJEZnNDYjc4VGE0c1Jid05lUE52bWNHTytlcmQyQ0FKaHJNSi9MMzNjdnptb0xpTjV5ekd2akwyK28yZElZTllrdENmYmdTQXFaU1hoQk0vaDdzS3ZWUmNxVWVHbTNzTkVoK1JteWpNNHRTWCs4a3cxZjNDN0U5SHRVaSs5ZHdiaW92cjE4WHdyUHRnandWUVd6RjkyZzVUR0lycGlBcVplNi9ydmI5cG9FOUdSTS8ydW8zSVQvYnMzMUYxbllkNnRFK2RFYkVWelZjV3dpRVNzNDNmK2NicGwrMUt3NFI5ZlRqR3NVYjhHODU2RnhsQTBJZUZwaW4zN3BPVkFEejl3N0RiOU9YaDROUFM3N21hWVhrNGZvbmU0NFhzbmJTOXMzcERzT1haUFJvUHVvYVFONzd0RkY3YmZVUzZJNjg0MDJ4c2M3c2RRbDR6WWNYY2tBZVhxSllZWTJXUys4NzA1UGZaSnkvRk5TOWdLSmtMT1hEZUVJY05Ua29VRUJidXR6Z2V1MDkxWDN2NVNhWEVwYitQVzc5ZkVtazhHVzIrS2Z4dkhvZ2tGbVlKd2EwbXJ6cEkvZ1Y3aXNZbDhFUm1aYjNseUpnbkExUkZocHlXWk9NMnFHRTJZR0tOZVJBQkNQUmFKRjRhV0J2QmcyOUpPd09vVm4xMGc2VzVLeVN2V2Nrd2JyWFBYN3R0YU9WNnd4V0RKeVFuYStYNnYwV0d6T1ZmVmYrUEwzWHhyUTM2NjJOdzIzTmx5SUlJd0RiSzBtZ3dRRkRkNXkzYzBMc0lMZVovMkpjKzR0Y3E0VThueFY1SDdZMkozOXZHM3gvcm9henhRNXllMTFibytWZ1pTVGhNL25jQTUrYjJCeit6SVVoSGdCd1k5ZXUwdWxrallWMkVMRjNtM2kyQytEdllHbW1GZ3h2VEplR3pQZFpzSHdacTE5L3RwOVAvdDZhY2R2ODBoMWlwTHM3Y3QvOStCZ0ZUZE9Bd1krT0VwUDFvOWM0WFpmZ3krMTFvZlUxcU9zdm9uWFFOUGZCRWc5OFcxclhIZUNha0x6VGdUcFhqOFRYcUdtMFhpblA3alZ0cWZ5N0FVeGVNUnpEQmd6aGpIYU5QZEtQTTljZS91cTNuNCtETm5BaDU0MWpRUTVMMzI0MUJ1bE5MWERpMDlmSXNiYmZaOC9TNE5aZUwrbVI5eDZqYWRZMTltRVZKNHJvRUhHeGJoZ3JFZ2Y2MHdGT2FGcHpmZTQ5QXhBY2tHeW1GSVE2WERGZnpHb0ZUMU1ycndtdncvYUJnaGljNFI3UllWMmVsMHg5MmNKQmx3SFkyZlAwQVlUYXdtSENyMGZPMnhZSDRucHFNRXpNOGpUS3JkK216VDdHZjhxQTJGUWpCUGpZU1N4WDBFUkN0ckx3eHVvcnNlL0FEWm5GRFZBWE9OQjhoT1Y5MmQ1KzJ2UzZ3ejM5bWJKQnVoRzU4cVppM3g2eDYzaU1aS0RFQi9OQS9UY1lQa2hGdUp4RWE1Vm5ROW4yY080NVE2YTdFcTRRR3dnUEhUcFludTJOK1lxK2crNlE1SlRZYTB0a3phVkF0cEplTzJLOHM2ejUzbDVzc3IwSGNmMjBvTWROenJpVnNrRzZDQzN4SHNVVDhwNUlyZ0R2U21pNFVaYldKRzd5MmdmeXZRZWtLeTBnVklpVmpRZEFlNVBXUTJmQWV6OFh5YkhFOUw2aGQvWHEyK0hPczAwRFRRVUd0Tmd6aXd5SFRicldET20zK2JEdXllSDQwUDZIN2lYK0hVeXJuOVhwRG9GK1hMc3lqZW1NNW1DS211R3VwdzgzdnMzNVdrZDhrR29CdFZuSGJORzgzMXREWDVqcWE2eURtZHBnZ3hJQUtIWGw2WlQ0b1NKdkZiY1htZWJjY2lHU24reFF3dll5Z0R6V2tUZCttbHJRNXpIM3ZtenQyTURtRjllZUxJRlRGbXJud05jR29QMmVidTRmek0xMm1uZGVCZks4ZTlDMlBtK2xHSWoyTCthTnkzcis5M0h5ZGRsbm1hNUFCdENFZlVMMk1TVnBVcmwvcFVNOWpPOVZ2QjVFNjlqVW54aTdmQWpSU2puUVpVSnQycTdYZ1lFUklHVjVBWUNVT2ZlQlZFZmJpZkd0bXZpdEs4RGJLNmkvZHdYVUtRdlo3enVHYyt2ei9KSjdZODh5ZTc0OTVIWVhoKzA3dFFMeis5eDcrdVNlUFRwRXNrbEJsaDJjSWhuNnZsa2RwYWRIZTY2VlR2dnBTaFBOMUpsblJ6ZUhDZ3JQeCsxZFN2eGQzOFk3NXJkNWZNVnk2dzdsUDI2cisweWJVbGVTVU5jMjFONGJhMC9HT3dIN2lOSFMybjRYOGFtRjV4WHlxM0lVQmJIMThOb29rdkhDYlF3am5yZDhwSDk5YmVET3FQaGRpZG9JSFdQWDA2bGVVQjdIaDJtdkF3UmVodGtHdmZFZEVBUHBPQTJhRmc1bVQxT1REYnJSUHFLQlBSMG44RGVhTlI0VCt3cEFkSE4xOGRwMFg3RjZhMGRrSDFtVFJVNXUwTk5iVVFoMWI2NzNPbVQ0aUpEdlVZYW5tUHdSdHVxazlnNTlRTWZhUm4xbmRlaS9MblpRazV1djFqOFNCWTNHa3MvN2hIMnMvTStvdmRsL24zK05mNHlsOEdVMitoQk8xakxnMTIzOGtkckZkQjNUUURKWHhLOTY4dlFlZTFlWkExTWlORFVLbXNPSlQvSlNPMXdSM3dxRWN5UmZXeTV5c2lyQTBzQTVpSmdPY1dFdmNyN2o0Y3FqWncxeTA1UFlkZGZyc0J3dFVkTlF4eHNFaEFMRE5kWEhnWHhxNllIdEZlTi81M0ZyMkYzd29WQmlnMnZ3RlZkckl2SzZjOUFjTmxIVFdOeGxzN1RDNXhOMXc1NXh3VFdkOHRvRDA3d0RlekpNUTFsSlJIUWhlMHovMDgxekN2NCtLTDZVL0Y0K2JsQXpJTFpxRnNSS2s4ZGxnWXlYYUVieTA4TTBhRnB6LzFuRU5taHByeE91UlFodGFnMVFVRTBwSEN3SEg3bmZjUUVETk0vc2ZRNVl6MjEzVjkxN1hhcDNYOFNBNW5rUDhSM2FhRHhtNEdXblJ6RjhaejRBN0RUVWtuTDlRNk1GWjF5RVJLUE5DVU5wWE1GaTZMbHJQNUYzSHZsMmcvYnM0Z21yTzVEOTFIdXdQemp2eVhzMkRLcGlwRk9TeWtCWENob09GOVlYK2dwMVlwRk01MjUvRlhQd0RoS3NTNXE4b3ArNU90RExycE1QSHBucHBiM1ZGLytlazl6V1RjWFc3Y0dZbkFjUlRnR21XellIcm0xZzFCWFYyTGhYSS9FUitmc3RQU0ZsOGFwck04OCtwaGZPUVY1bkxleUxmcDE3MWZJK3YrK1FHRklqUHBOaGg2enQ2Um1ydWFmS2F6aDdQZzdGUDE5RFcrSmRuM25Ib1BYdHdablNPeW52U1lvQmpKV0drQzhzOVBkOFhVdDVqOHFSbElKZWlmWFRTUll3aFAxU0hLUlpxbnV2YzR6YzJOb0V5VUw0M0JremwvanRMOTc0NG5XbVAyYlBoK3IrYWJrdWRic0g5SmZXcFE2aGJaQllFd2lmNzR5L0pEYytybDFKalVJOVNxbTJNdGtEWDB2eEQ4WGZ0N0R2bUN2aXl6MkdFUmZOZS96dVlFcmVBWW16eU9mUStHbHE4ZDZBM1dCOU8rb0hydVJ5NnFRalZJUE5hcXAvUkIzMUJKZlJsdzY3SDlKVzdWdHJsdmZobno4WHo3LzZsblFwNTlzNjQ5WDZKZmtxZ05QNFc5ZGZhVTMwcnYxTmV5WWxqUzNXMnlHMmpOZGUreWY5djFCWGZubjIweklROFlIUWI1N3dlSE5EeVMzRGxXOFBWejI5UTBtZ1poUlhIRkQ5dHMvYTZaOVdPNlg5U0lQT2UwWHBYVGhGWWk4WG1NNmlkUWZGZkFkcVlFR2lrbmhvSHlZOFJxRzIxaDBYNnFKQ09hWWxlMEFLNEJiNnJrcHlic3VseUtmeklCaU51YThZL0lHMXNPbmVhVC85OHdTelJ1MmZWYlNWaTUzVGJEMHo3TnF2ZnZwMThkKzlaNkUyMHZOc2JlRTV2WHZxQWxZZ1c4bFl0eUlnVnRLMVRTQi9uYnF5bGdReHpqRGsxSDZGVEZOcXNya2txbkFsTDltZDltMDU2WXZMU2R3QlB6S2FUbUpyaTVvbTdsczBQKzkxQ24xZDlyZEMrMHEyR2tEcVVIMStTNlFnTDlyV2ZkTWEyekpPVWdyZjBzNW1PRGVVbnhyTXNUUzhzUVJyOWpKK0xINjJCa25xRnNrbWZnZzU2aVgvN0hnUjB2R2lhbmJrTW1hTytWVUhhcUl6YjB6ekNXS25HQUhpRG5VWDdOOEZ2SWdRcmtGTlF2dUl2OCtlVjhWY2dsL25aVnpBUE1hOGx2cXMvQmcvTDFuZmMva3lobitYUHMvdWVWMjl0OXlZNmNOelBDYnIwNHJrRkNmcnBHdHAwQXozUVV6eFV4UzN6SEVPME1PYmpuT3NsQmlXa0QwUHhTM1I1eTVjWThrd2swVThhYkdPZW9LcExOUmthMkFtK2J2b24rWWxDZTAvcy9wbHZ0ZkhKYXlWRWNnS2tPNkxZa2JaYzhCNTZIMXJLTDEybUYralRZbTlldU1TaGpaeTVTRU9tdXg1eS9sbXlYY0s1SWhmZjdiVjBucDZ0cFVFeVdKZGRYNEwrZmJldDgzNVNOWVlWbXpMTVFEd2JpdzlTbERUV3ZvRlhEV0xKK2d6Qy9jdStkbmg1NFB1c1IrdmphblJ5SzloSkJSaldzckRZMlh0NmNOdnJuM2N1TEUyOTluYVZmdWEwdHFXK2lndjQwVU5QSFk1THV1M0tXNkMrNngranMxZ05pYjNHOWsrcTM2WHYzc2ZRcnczdGx2c2ZFRDlvOUtmRk8wVytPUkZoRjNieE1HTTFrK0t2K2Q1RGNVTmwvWnBsaC9mZWcvWmZGaGRuRzgrVjdZRnpPWUZQZ0ZYVnJaQjE4b0lXS2pnZ3RFUW1hVmdQQVJOVHZERTRvc1dDTnVRR0xoTDlub0w1cU5kdTlVSzlZajh0eEJaZEhVZkp0TktyazBXelQ1SE5jV1pFQUtTbjdhQmJNMkQyR3BrQk5ncDlNeUJjRFNiZldqZkptOStuNytuTStYQjBzTjl4OXI1Y21zZnlrOWJUbVQ4ZlFZYTZUZklwTmg5TjJCR3ZONjZhS1hQc3JVNUlRTFhodGh0R2poa3RjZVJyT3k4R0M5ZmJlMFFWR0lxem1aOFdXM0pXdEMrbFpLQURibUpueGJMaGU3Q1l2RG5sNGI3MERIbWxCQktXd1JKdHM5NDd4WUlqSUFFbFdHT0ozemZrRDNmR2U1UjdLMjloaFFGYllZM3pQWU9ueTgwMk95enRTanl2L1FaOTAzLzljand1VS9icDFVN0Z0QlhKMmQ4QTNWaC9lU2F3TTlBci9zanYrNi9BRjgyenZEamxOdkM5aVRLSlZLWTI0c3RPTCtVN0xPeS8xeFAwT1NhMkZhZC9jcmYxeVFYM21La2h2QnZzdTh5RVMyOWs1SG9UeGp2a1dBdmlPMEZvZDZlS042Sllaam8zaEhzRDN4RGNpdjI3WEI0bVVqdEFiZ1RZWUdaOHhyczRQREhZRmx6QXNGdlFzOXlnZGhiWlQyOHd6VFVTVjVpUkZUc3NETkZOazREeXF1VEUzazNlMkFUK25VMDVVVnhIWUFyMVJKUHRocENwTm52bXVza3R0Q01nampFb1FienZGeGtZb0dhWnFQSUdRUDFkSDFLY2Y0d2YzVW9FSXFHS2VNSEF6NFN1SVl6VENuR2ZzUjViU0k2djJHdUFLdWhkN0w4dkRDL1ZVR1NYdHhiQnFhaWVtb1VMSWQ4amlRcStMRUZrb2NTSWpHcGtNalI2Ujd2SEFiemo4Rjc4VFVkeTFiclRweURHSzZrL1p6WndESDRzR3gyOTVmbkxDaS9GTmo2UTg0TnRNUVJzZzlUZDdrb3pJTnczd2Jrc2N5dlJYdmdOUnBUc1F6Z2h4cHprVGJpRzlldnI0Mm5mUDhVaE5zRTdiQ0U0aVBKR2FkVzhUeFF6T01OUXVKM0VwRGY4MDdGeU1XNVhRZWVtb3A3MzdLYW54Z2h2TWlzYnJtMm1neGYzWmVIMUZYZmlTMzhUYUlqS1NNVkYrYXZ1V1UvOHhpUWFmMlg0a0s4Sy9MNjlKZmxXSnZaUWNwdkErSVhyYzNibUdMbEdIOVV4Z25JQkk3TzRzanJPY0h0K0RMaldVeWFzK2xMVmh0c0lwamROMXE4WjFMNC9za1pKNTJzQVk2UzRzWVppVzg4eWpUWjJUeGQ1QzJCSEZrS2JvZ3Npc1lVcFo3RjhzSXpXcHR0amlQYUxQNWdnbFErVjBuemI1Z2xWRkxHSllKTFhBcGRhNGQwd0tWdUNydzQzUGE5aU5acG9iL1IyZUtnTzFxeld1cjV6ODluM3RsOUxnRFhVYXJiNXZlOFBxM1ZaVHJ5QXB4OUU3NFhKYzRibVl0T0JMR1Zodll4bi9QTTl1MjVINitleDFRWHZ1M0Y0a0kxNXRxTFhjcWwxZVg1UlM1NnpjNXZFeld0alVkcjdZeVRFbWJYcEFBRXUyK2NVY0RjTXo1Ris0R2sraDEyait6Kzg5eW94Q3ZHQ0hsdmlGRFh4U3pxMnB5OTA1ZjZmRDFlUExLSGpaeFhKS1RpVFRMbFRQU2h4bVR0Y3B4bVZwZXArQzVyRjlxTkw5VStsbUdiUjVVK203M1hLa3hzSTdPRER5VCtqMjhMWmQwUUt4QVF5bkxsS0VKeGlQdHROVVZOZzg2SUx4ZHNIcWc2Ymg3QmZQOFJNNEUxWHZzZ3RtU0tZbVZYT2JjcjNQTysrbnl3ajA0NHFuWWU5Tisvc3JsbFN2UXUwcHVzamVIVVd6aE03eGRwOVp3Z1A2c2xqbGRPd0srbExKYW04enJ0YU9zNncxL0UvdGJBVmhyTWQrd3pmTCtPNDdLUUVxOExTZnZ3QnQvWUkvQzJTRDR1N2hZZDdTajhYdm5NZWpZN3pvWFh5ZDZqd2dTVU8vRkZsNkpBM21LdnZkZ0pZM3N6M2dGbDZ6czBGODRFSU5oK1lnS0RDMC8vMlBVS2hPc0ExOFJoU002Tno0U3pZTGFDNXMyVW8yNlpDM0QzbDhCdG1mT1d4RllTU05zbWFocS9QTWNJK3pIZWtwam13NTY3Ums1RmVZMmdQdkZRQWRXNitKSkhZTzZFaE1NZUx3Uld4eDlsTnFTK0dFMStsbHppNDVjblltNkYrTW9qOFREbEt3VkJLaElEVk5lWWoydHliMXd3MEhmV1JjRnJpQU9yOWl2SmE1Q3ROU2dQekNnZENJcXgrSGFyNGRraHZvN1BFUllSaWR5bVdTVStWbEZEcUJJcEZzUzlmN3lRNUMvUFVSdmlzVG5rS3lSdlRVT1o4bXRUTG50eXpzdyt1UmJMbVNGUEtzWXpqUGVHOFJST2I4VFZXc01sKzlFeGJ2RFAxaGVQaFB5dGs4VkhkRzVYVSsxUkF2UFlXZDhwcXlQdytHeWMrK1NiZ28rTTF3ZnBWbndyUGhibnIxRTVacU4yM0psakk1a3ZJall4VVp1Ky9wV2VlMzFFT2ZWbldiNjNSVTNLQmNRNGo2dDc4clpMdVVOa0xTM09iL1ZucW5yQ1laVHhFaUVtYm9qaUNBY3h6bVlTUlFXWFJIelhiWjdrZC9BbG4vRTVQejFTWEN6TFlVZE9wWGhXakpyRzFuVkdYM28wSjlxR09xNFVSSzhsbm1tM2Jvckx2cXYzMjhFN0ptNElkWldzNWxDbzM3SGZNMkZ0OEIwYkYycHdKZzcwNC80TmVybFFrNkQ4Y3d4THlYckd4UjRFRnpNczhGZ3hNU3ZPOGNENzdNOGlXQm10d2JGOHJ2MDA5V3d0UWVRY0Z6bmJLS2RUWlR6cXMzbnpSL01waU04cFVCLzIvWUZuVDZpZldTOTJ3cDV0cGlQYjNOOHJHQ2pTaDN1TkxleDFoNnFuS3djMnV3NzVUYkFrK1IvZkorQXIySjRNU2N5K0Q1WWdTZ1VpVm5RUEFMOGYrZmNKUnpiNFRlQ2ZRYkhWekRocnVtYmtnL2dqMlp2QW1jYnIwVTFmdHdUdzZscnFRNjRLOVprRmFxcENHT0I2QW5hQS9hd3Y2QWV6YUlXYVl0UGNCN0cyekFUejljNTBvbm5mV0o2QmcyYjEzRktkdlJnS2l5K2Y1V3VYdUhhekdJQy9PNk01NE55NitYZk5Ec1F2VnZ0TzdqZTdvQStTZURwOWg1NXNVWDQreHZsR09aUFVqV3ZqWFc3VG5oNTB2c1RqWWZEak4wVjdXUjNQTnRYd0R4RGpmWmN3bjBqZnJJRFRGTzFudlhLODhKakZucnF5ODhiU3hyZGJ1TjlXVjZFdFJXZ21BZmJGdFkwTkNLN2IwdFoxaktzNEI1SHpnR1NEaWFpWlhjOXVRUi9wRmxmMXBicDJRUFYwRnFaczdTZzJJN2VSVUFNcS96elRNY2o3QmhXY1htV0JlWFkyd29UbXFrK1FFMTRWL1N2bmkxZG5Wb1R5eEs2NmNwM3I4LzRYWmtqaDd5bVduNXpURnVBdFVMTTNuZWpIQ0MyOHlMZVA0QjlRblBGQlp2MDlHbzhNOThnQi9nLzhudmNNK05DNXVIWUNZcndML0o3ZzN5em5LZkdxZGNOOUNMVzJLQXJqU1NIdXQyNkpOYWFoTXp5QXlLTTk0cnhGZkU5a1BUZlFscnRtejBUeGJjenZQWm9MbHNZY0JZeGJWZy9PNmhtNWp0NjR0VWFKRWtIOGNLTGZWMWhUNkMzVGRZYjRBWEFiSVdDbEthNjNQMU8vWmJ5STNUQmkzSXdOM3o2UU5hOFVCd1pkaEN4L0tlcU9QRzE2T3ZFMW1oVElFOTV6WUZqaHB5blZJOG8wdGhZSVloTGdpQ25VOHNrMVE0eGkwREdyNUhNWDl0VzZkZ2c2dEpaWjh4MnFRVmMxa0ozWlZKN0xnbGcrclJkTEVidjNLR1Q3ai9uc0pjeThMbFVwck9MUzBWbWRkV2xnc205OTBObGFzTjQ5LzUwWmVabnc2V2dEdFgySTZhSW9ZRE9QZlJITzkycWZuWW1wMWx5cmI1a0lhN0VYcGVQWWk4bGF0ZVlGek8xWlhaL1hhbS9ISHZWNk55U0hyaGFLdnZ6ZW1YWk9LWCtrY1hYV0o5NzBkTXB2NmpxRDZac01jY2VHNFRjVW9SNUpzemQxczdQUE5jbWVaMVNyalBJNDlBVDRaeDZPTzgvNGIwaXVJbEtidjFqcklQa1V4ZXhsODFmV0UxbFBjbGI3YlhVZnlpUldvUGl2L1AyTGMzTzZqbnBBWFp6cnRVRWMrelFOZGUwWG5VSDNjQ0N3ZnNKNThxMmV2R1pnYjhZMFNwT1NmdURVaDN2Sy9SM3dMZGJsWnFtTHhhNlJmNzhINXlqZWYzZ25GMDY5WGhIVkdDWG42Rm5zYjIvWDB1L0U0LzJsZktYVWI5ekY2OUFPcWM5ekJtV01ESGtIK2pGeVFjdU9YVDg1VERrL1g1Q28vNEkxYngrRStKekpXZW0zZ1Vlb1FmSlB6K2x0bUI3aWh1U3FQOGVVZnp3NHNZbmZaeXJnVXA5Vy9waldnWHM3NDFCL1hVbnVRUE9PeVRhMFc3OVFyRFRSVE1xd0dDWGg1NXU4c0poOFp2R0IyanhESkp0cllyOVBmWkxuZ0hZRTJNQlRHNXJIMVFidWRhMkRSK2RWTXg1M2lCVmxFamRtb3RzWlZvUzhWM2VzZGp4SDNhQW1Ca3d2MDM1SWU3b2loV0o4ZlR0aS8zdWQ5ZDZkd2V3WWlRMlc1RjAvbUQvbVFpNnNMSHdRL3pkL1pIWVl0R3VmTHE1WkZrUFQzb1V3UHIyNHJrSjkvanJhQXJsdUJtQVJoUC8rSGZ5MS9IK1hjRVdjYXlpZi9XTDNkYmJmT0I3dE1BMWtKV0c0dVRRRXpoWXRyWE1mTkg5ckZZVGx1YlkxekNKRXZ0M0N3WEtJUWxsSmZObEtISkluRWR2MXVpSHhHbkFqa252MXlmOXovUHRNMVpuZUpxL2R3OSs4aldtc1FuMHpmVTVmdGxwaWMwTDFZNG4zOGRuZHdSSDdZSzdZV25pRzkvUDNVZHYvNGJGTWhsK293UkY0bGovOEtHQ3dlUDFqRjlyU2pPeEhzcS9PTUhxT2dldnNHYXFiQkQxeDdMV2ZwbU5XTTZHNmlLQjlTSE1XWFV0RG1HRXpremVxLzhuOW0vRDc2dkZlTnNuWFFmZlNnRmxDeGpVbWJwTnE0aTd1MHUyNWcvZWo1dHlHV0IzNWJqelNYOGo5ekh2MDMrN2lBc3Q2MTlkeDFWOHo3R3kvbmZPQkJiSmc3QTM2VVEzSW1VYzB0OS9kc1RaVXI5c3haRzhzU1NqZTdsQXozUFh0ek1kT3c2NGgzYndmNFJ5QWFkalZuZk9IdXU2WkxtdnNVUzJKQlorVmVhQW1hNm1lS0JKbjNLVnYvQzZzWUwyOHkzWFVneVhhbjZ1dngzbjZ6aDUrL1EvU3lNMzFuMWxmTWRlM0RkT2ViclNnZmpSZFBkYTNpdFlINm12ZVVvNTQvVU56cnpIWFpJZDZMK2hXUVV5YTZkVHl1aTlnWkFvYTIweXplanAyaUUyMEdoZjVPcUNHdFNqVXIyaC9oMkp5clIzeDNXRnM3UXBZYmxIZFhZclBaelk1a1BIT2xVVTQ2dXVmWlUvSFM3SSszejhTSHkya2Izei85Y01hdHVMT0dYWlIvVlllWHlTZVFKKy9KdFlaNXJWaEZpdStTOHZtdGZENVF0L0t3RUhUMmpCOVFObHpqTFczTE5SbGM3MWZvUng1ek9MWVhEOHVueE4yeDNRR3J0QWphd1JMNEVRN0lQbTRkcHNMY25aa3Ftc25xQjhzNGsvdm5oMnhkaVR1ZFdYckhmTVErVFZZUEpDRTlpU2ZWZWlxZTZUaitkczQ0L3lnbW1maUhPT1oxbmJHRGRNMVYvQU9kR1hPZW5IVDBHNXRBUE5KMXRWWmNFNFpITVMwL2xWM1RrQlVtNEhWTTZrdXp2enVHUWtqYUE0bGtuOWwremJYMzFuejM1SGN6SVhaZVF6UEtwNVRVODNGWVBiMDhtRTE4RXBNU0MyTUNINWp1Qi9BN1hJZmxKOVZlZ2FCUi9MK2QxeHJac2kyR3I2dXZPT2NTRGpVb3oyYkhacWpKbmtuVDF2ZzhXam43NVJ6V1pGY0I4V2FtRjg4blJtaStzVHJMSjdLNGlqNGJtb0RvVjc3Z2Z1Qjc3bjd6d1RWeUN5ZWlZenJnMktUczk1VlptTU93dHprekxiU1dDTEd4STVnb3prbzZlZXdtWGgrRmtlbTlNdzVuUTN6UTljdTM5TjM3emN0djhhcFhlYTh3NnorbU1XSWdhNXNmSHRZbzFabkppR3Q5ME04Qjd6eE1Edk8rTnlaM2Y0NDIxczdic24zdm5odlRFeWJvVHRzdVBZUjM4VWYzVFFqeEhTWEliOGY1MmMzaUswbDlGU1dpM3gyQWVwcnhMK1IyTjlZVjNLRlpuazA1VXR4N2VHS3pmeHp1OUNFWHI4ekZMSUpkZDlUK0VHNXJuQjhTVEZtVVJEanRBcERYYjgzb1g1RHNuUndIV01keU1vdS95NnJoQzJqSEJlc2JzTHdyZFNtRlREOWdJbDh5bUpNeW1sTThmYWhISzBSMWFEUE1Fa1FEM0FNTHVQRllKcEhWYnJRd00xTSsyMmRDOXlLSmMxcjFudUUrZjJaTnlabjNkaFNib2pINFdGT3NEaDMxaGE4MkhNTWpPSWhMc3hYTkxrT0cvUjluTUd1cDVIbnBIaEVGM1JQTEN6VWk4L3huSE1rUzlCakNwYkR2SjV0S3lUV1Q4bVpSRTNBR3ZINWpRWnFQbiswOWxUcCtkbnM4STdPTnJZV2pDY1QrQ3hHc3JJTmRDMEJYWGJSbUJCaUM2NVZuUFczS0kvV0NaZmxCMkpHSVA1L2p4NlZTVEZldCthM2R5ZHgxQjdGeDFhZC9nZmpwcUZhMUxhM0p2bGVzY2ZJTkw4QW84QTBNTW5la2RCeUpNeDc4TTUrVlg2RzM5TzM3VVJSRUV1YlhQKzlsUHVSTllhZUJkMTM3UHlOYW1nOVVTMm5HY3pNTGNHL2JqSThyYTVJb0wvb2tQVU5kdlg3a3VKOGVPeHNMdDZ6NzhhVElwYVdQQXRnM05lZWJ1MUNpdEZJQ25VRDRWNVBrZk8weUtXUjd6VnBIOXF0UnQ5bTZ5K0lCWGlQTGxpQkcvd2RleXZMSjdQZnVibFBYWnpZT3RDd3JiZTNqbXNVVDBESDBKV1BrcWNEeHlLZDA2emtwM2xZUDVmMkM3NjlaNTFLTTczVUQ1M2dSbkxjRE9YUnE3T3ZzbG84eGZzMkNyamhxYTlyTXQrcnZRN3ZDUUd1Wm9jU2hxRVNYOFBEM2ZwMU5iaGQzLzNPN3VyM3Z4ZExVUmRmS0RadjlKNis4WDE0d3p2NFJLNW94M0t1MEZJZnR4Mm1HZGNPblVsa1BsNXBpR3RyRnU2UjFveEpiRXozL01mNzVRWjZqei9XelAzcFRBdk54MWxjZHRyWEh0Tlo2bHIyd0Jtd0dPcGoxK0lPZk1SYUdFL0wvZE5JOE85RnNSSC9RWGdLWDljU1pCOEYrQlV1NWhxOVBBY3N6Z3JqR0RTcUhLUFYwODIxRjNzNGlLMmRLOVBhQnNQNkMvR2ZudWVhaDZsdnQrYW9hOUZjcGx2TzRhRGVuK09qSHE5M1hRZDdkUS9tNm1RV2hkWGxvaUFXMGtIZW9TYkR0Z2h4UVJVNUZQQXUvRFpJeE5jTDcwTGRXbnJPTFcxTTRicmNGbWFFV0E3eG1Gb1A0elowaGgzWE1hT2FjMElkeGlXWG1wU0hwVHhqazJPWWlSM05acEg2eXd4ZlZEV2JESHZWMTRGRGJFSHVMOWUrQml4cmtjc096ZzNqNHNCaFV1SllJR2R1NWRuYUp0U2oxb2ZvR1B5RzJaRzZlR054TE9lSGN0SC8vYmlaYS9pZ2QzT002U1lHUHJkdVRTMlZUdlk1NElQdGRYQ0g2MHRsZUZYS1ZVRmpQcnZWWUZwMjBQZW4vRVpETFZnYSsyQTUyRlRVZEdYZkJoMGYwRUxydDlXbTZ4Zzc0bmV5N3lUNVoybWVRVTJRSENhdUxhWEFTZHBXSzJwcmdqTUVWMmFYVGQxcXVEYmVuSEFjTVg1VjZQRkEvQWRua3NjN0R1Vk5Gc0xac0djaHorN3JlTzVuUE5CUUUxNTRqb3FwNXNVVDQya0FYYk5LelozNmVWNE52TmsxUGwwWk1CaUZtaC9GQlBGNjZEbmU3T2xEYkF6TWw3N2VOelBDNnBhdzl5eUtWV1UxRWVnSnBKNWpObWlOMThEa0hYT05KZGYyR3JkOTlSa1BBZTh2N0hvZE9rTjZnbmZKZTFPeTFRaFozUVRPV2V6dVBrYVhVN0QyZGdGWFliWkxIQ3lSR3g5eHVUYmJLOHlNWkRvdWd2V2JyRWExNlhXSEVwKzNaWFhrYlNHSDJmVTYwaDdtTjJ5dFJiblVhL0IyMXNkenJWRnM0cmM3dFR2R2RtdmhPY1g4T252T0pjeGxOWWRyem9GQjgwbU40ZjNGYW90M1llMXJ4Wi9NcDVONCtGNU5GcGhyTE5nTThER2pBaDhhbitlRk9IM0ZaNlVGOC95TWsvMkQzaitQMGQ0M04zeWpwbml5TDlqOEdzeGVmT0NzV2MwNjM3MzFhK0ZZOExmV04vNlErUStvdmQycG8zVmF0elAzektjd1hSN3FqNW45cEh6VDlHZTFaaEdwQmdibDFJRjV2STg1WTFUdjRENi9OS1k0MGF3V1FQd1UxQnA3ZWlpNWpyRUlZbTJOMmg4VGg0UzY5WFN2WGJUSVo0dDJJY2ZzbGZBRFFVR3Z5aFh1WmRGOVVPQlF2Y1FYbnRsT3hpK3k4MndNdkdFZjlKNEZhN0lmbWhkVzFqYjdZK2J6cS84T2FocUMzSjBDMktmZnA5WFRhNnZZaXozc05zMzAwWHhIWnA3UDhUMC9nejBOc1UxQmE3VElGNldiZTlEMmpLM1V0MEY3aHNYT1JiMDJNKzNuZGFVRjVTenQwSDVhTjF3ei9YV21XMzJDSzNtdTVJcmVJRjFwWnBvSmxFODlXeU9HTlZoNGdJRWY0anhYSFRaUTgzbEs1NUxKdlI2bTQxaVo1YjgzSkRSVEkwL1cxcGxXaks0VVpxbko5VXlTTTkzMDlXTHp4clY0WW4vblhzdHdNeFU4eGZWbmR6b2VPYXRyRklkbFBxS21GUVd4bVVCZTMvWFdsRk1ZNzlGeXdQZExGTVF0K3JrQ2hzeDNlbFNUbVBnUjRQN0ovQi9KeVhGQVo2dnNZazJEOVdtZHZLNVI0V3MwQTBOTXlPOW55VERablJKdnhYUmtxVWF2Uy9sOWdCOERadGFWUnQ1bnI4aDU3cTVYOGpVTldMN2F3bVZmV3F6cFBFMlpsbFNDZ05mbzBWcWp2eWxmcFJyd0g1UnpIM0VZVzVzN24wUG5aK2RWdDJRUCtOc3k3QXRneUh6SHpEUnRQZklPZElIM2NJZm1hUkJiY2VpSWFhLzJ4N1RPOXpIcldRZnJjU0VmelhSbHM1aHhUK3c4My9NWlpvVnBwdkdhbHUrWW9NVXVqZ3NiMERwN0d6alRrcERoaGxIOGxmR1hDNzJqdTdBY2Z4K3VobnE0OUpwWURiSDYvejBZOWxyWWpFdXo0WmsrWnJGbVVxcU5YZVZNV1hwNzFMVkliSThHVnVOZmd1OFNJMGR0RlBRTGkvclhUSTgxWENINStGRjFsb2J2bUJ2djlkNWNDamM0N2g5bU1uUWxDVS8vcnNnbkN6Nys2VDhoRjlsNGpvZFI5ZDhKN3N2R05LUnI5Ui9hODJLYy9qWGp5REhUSVdCY0t0enVwNmhwSlM3RC96TitNNFpQSW5GaEFldFQxWCtWaHl2UGxxSVAxY09udk1BR3ZiOUNicFhIQTF3REgveE1waGtJV0VJVGU3RW1vVzYxM1lLZWwvM0V0QnRHais1QjBYbDZwZ1AvMFpySkkvRGRwZzA5eXdKV25UM2JFbkpVMjR1b1JtV1JHNzNWY20xcDAydEhnQWZKNStPR2MxKzN0dTU0c2VucDFzNlZsUVdkLytFNlpVK1g1cHJYb0Z0QzdMbG8zUlIwa2llVU81VHJkaTJwYldOY1ZodVdkNEM5empVdjRHZEx6czlOdVd2cDN2OGd1dzExcGp2ZjQ2bWVXYVpWWHNBTUZ0L1h4OFNUWGRBdHZYY3Ywdk9vMFd0dzdVdlF2S0xQSkxPOWQ0Si9wUFVKMGYzZ0NlTUVhOGIwc3RVUWpPZUxlMG93dHJxbDlYeDIvZXdjQ3Y3OTFnZGRlckZZdFQ5V0piUWNZaUZjN1YzOEpFTDlCMEZ0dXdiVjMvMlA5ZEdnVWZMbzJVRFFCQ3ZwYU9RWXJqeXVvMWhjenRtUzZZT2M2MUx4eitCc0JwcnFiZEhhTzZ1N0E2Nk16cEZubWhtbG1jS0tlNWJRMGx3anpoZGUwSVh5N1ZZYTZ0b0dVWjByeUROSGphUEI3SGNaRTlBY0VIdTRaTG9HNUxrb2Q0T09HOSt2Y2Mzb21HRllqaTNoL2sxTkxxbU1NLzMxRGg2eFRzN1Z6dDhwekE4V05MSzRKcE1Cenc4Y080L21YNkw3cENQSVczU1pDNTEvbnRZVk5ROEh5eUhVeGZqOHU4ZnJlK0w4STdWekRvcVpOTlh3WFp4dXBzcDZSYUFaeEdmUDJYbUJ1ZWI4SEZXL2l3STJZUUU2cEk2NUZzbTFhNzVEcnJkM3ovdXp1VmFmbS92cmdsMEo2MnZtM05VSC9nRHVPcGdWcHp5b3I4U3VkUlRwdnIzQm5ydHh4TjdTL0JFeTIxZVlyYy9Xa01hN1pZMkxJQkhpaUo1NTlqQUtIYVpya25IT21IdVVxQnZYTVpZZTVZak9PS1NMczdJMXp0TU15Y3JHczdXcW5FYm11azNmSDNwVzYyQzVxYTE0cmVRcmIrUm5zbk9iVDU5eE5zQnpQUVlmbm5FKzFzU2Y1bHlSZE5aQTJ5Q3lOb0NWQXMyenZOOUg1MnlJcjltOFpUMllEOEdDTXY1b2Mrelpic1lOVFBKZ2xOZUxUMndpNTAreDBrRFg1cFgxcE5xOUQzR01UdjBhdWppWGYwMTdYS05lSzhiZEw0YkIrV1A3N0lubkFMNnQzaG5SS0FkL1VSdUxhNkxuTWRJNkFtejIwdHIyWTd6dk43UFBsSGcrcTlhTmEyTkNUTXY0SzRpdmQyVmxHM1N0UnE2NzlQVHlDRHNZeElvVTZwTzY2N0VQcy96NmRDYVA2cHV6Njk1ODNscFlPWTRsdUVkYlFaQ0hQZGZYcFhVRGxLaGIxMWxNTTEvSWJjMThSZUxMRnVlQzh0clNtdW1ESnIxMnhQa1hZdGV4Tm1GN3NlbDFJWDdJZXR1MGg2dkVaQjBSeWVub1RHZUVsbmlQNGttbUZVRHVRMHozbjllMkRpWGVoeUJXTmg3MEpzem9iUXkyTzBaTll5NVNhL2ZzbGlTQzZlNlBHWitWYlJwSVJFK2VQWFAxY3pXbWs2NDFRL3B0WGZkN2FnU3VmRnlUczhvMW9jZTZsdnIzeEdPZDRjYTNyVjNJdFdZN1VSVElCUnlnTnV5TnhvMWsrT3JDYkVleGhsWjRUeUl4Mlk5QXQzYmp5V2c2a2hWeXp1WlFzd0pOTWFpYkppVGZRWExqbmpoTWtFK1dQV3YzcnRoZXJFYmN5YjZqbUFOQXZPR1RtRlJuZVlBT3ZEM3pURk10NTZQaHZCT05OOURqVTJUQUw4MG9Qd0RvRWVqS0w4OXVVWTFPNEpMQWpWN1gybkV1QVhLR0dDY0F4eVlJY2FTZytDdm5VR3VnUlAzaTJoUGc0d0dPSEhtTDBaSnFHN3pGR3FZYW8zUVBBczdQQVV6SkFpV1AxVTFDdHZiMHFsczdyMm11dnMrZXlUNFUyV3RiMzI0TlBMdTFEUFhwbDk2M3pzZk1wZG5hMDVnOVMrK2IrOGZPRTN0TjR1dlU5QjcrTTVOOUZqZzViSnpOVzlKOVF2WnhtS0NtZGVDelY5eGVBL1plckRaYXJBbHNRTGQ2U2JteWlQMEJUVUNvZ3pBL0F4cnUzaHJGMnFiWFhwRjMwSERsaU00L0xoZEM3OWx6b3NhRGRXUzJyaE1WOWx0UEdnclYvcVUxV2h3eGlzT0cvMjAxSFl3K3BKOUM3czFnenpJZHprZmlISEtWT3QwUHF1K3krMFN5ZVJkSDM2dXRMRmd2emdoa3dKRmgzc2R5eCtvS05mazhHY1UraC9MVDFJMnRsU2htbjlzNzRGQ2NrVGpwUUhWVTVTZ0tnRHVPNlhEVFdqek0zWEh1eTJCcFJnaTRMNVRFdDhPMVNNMnhSdHlTUCsrelNOd0NOWUE2L0lxQ2ZsVlplL3J3bTJzZk4yNnN6ZjNtUi9wWHhUQTdwZSthaGwwclFUTjF6L2t6V0YyY3hCU1hZZzdPMlZ1YW9YT0JBOWxjQi9SdnJNbGk4UVZxUXF4dmVPSGFzSzk0M0N1eWp5ekxNSGo4N0pJYzFER0JMNWZWMXpsZjhwTHZVWVlCd0grRXJTSjd1MnZpSUNhNTA5UEtsanZiTnl3aGR5eDlHYlFicmY1c3MzWEdxeTh2cjEvM2RxT3p0ZVBPOW0zK3ZQMCtidjM4dVhqKzFVOVgvelRtRGZJM2k0K3BQMGpSVzRmaElHYlBWN1dXLzNKOXZhNGFCYzNoeE84YSs5QU9WeCtvUHpCeW5XRnE2Ukh4ejB1L0RUck9hY1lCa21uYkU1L045RWp0cDlPOXlHZm81cjV1d1ZtRGVlS1QySlg0WkZjZUFzODY2S1Bwa01QTkdlNis2ZXRmcDU0TU9nYWluTjAwYmdVY0t1ajZnUTMrZ0xyc2dheFJLQ3VKZDE5T01DcDhubXMxUko2ZTg4K1RmRHBJVkpMUGdFNWVvR3RwMElSNTdGUjBIck9RdDJUdmcrb2lqN0k1QTVpVlhocjdzTW5pc2k3anNMYWZPTVpQaUljMlNOU3U3M3dBUjB0WHhaNWpwQis1M3owYjFocnFIVzV1NzBrdWMycTdEMGpPYThHZWJ2S1pXWjcza0w5Uko1M0ZsT25MSjhVK2F1RTYxRTdEL0FYTno5N0c2dXpOSVdkY2ZPWTBqeXZZWExpczdjZzdkMjI4N1hYTlBadEozcjJONlg3NmFBM0VpVzZSWEk1cFJwc3BpV084Zk85ZFdsOWFWeFNQUlRJdG9DcXQ3dmZOcEJacTZlL2lPeXpXNUhOY0NjbUZ6dmVXT1BmV1NXNHJEOFIxRnc2dVl6WklYdmg5cHI2Qkx5YSsxbXFzN0VTSytzN3EwSC9GNFF2ZTV2Lzkrblh4MGJPNTVCeTg2dHJNczQ4MU9BSUw1eS9XTnBONzN2TTdPUU12NENMM1h1Y1l1YkcxQ1pMemM1Qno2OVRvMVpUdjFTbk9ZL2JiYWtSOEpxL0RvL0hwR2F1M3AwN1djRHA0ZFd2ajlqK1VWKzJpOXJnWElSMHYrQXlVS042c3dHZktPTG1MNytSUTJwTjBadG5ZVitPbE1oeUVoTURIUlZHUVJEQ3IwY2ZLenlLUGtpTjlYZmU2eDYrOWRyUnluY0Vxa0syTk4yc1Ivekp3YlFPajdtQXR6dUhueHNSdnY4V1RpOWZwZlh1YUR0cUxtbldwT3Z4aHYxazNrTlhHSjFRZjlxNzRLN1NOalc4UEFmZEo1NDFKUHQ3YWwrSWZ4bnZLWjVGN3Vya1gxdmlCbkQ1S2lRK0dPSXQ4em03c2VwcVYwdGxBYTF2a05ycVd5NDBzMVJEU3BzOXFxbjlFSGJYa1oxN2FTdENmSzJnMGxueWU5em5OMXZOTElvVVhjejZyOGUrWDhXYi9JeG45VjlkZldVMzBudjA5SnJFMXlTbUNlTUp4YkZBSHBiYU0xMTRQZ0JmUE1lWG0zcGV0bmRFY0NNMURrZS9nOFdhZjluYzRyMVJFKzM0OXlzUGZwYk9ibjdYVFA2NTJDcG94WTd0RjdlQTkvV1VOK3NBR3d0emVGWENqVEwrYnhFT29HZkFZaGRuYVRyRXVLb1FuejNRSk85bHNQYkdmcDdaODY5cGJ6T3h0NWl2K3hGcFlYenJzZmtoYnRXK3RlYnpON0o5VXNwVjlyUHpQcUExMXN2Vkw4dldmeHZOLzlaNlZndmh3ajAyMEpvdERrVithMWRYemVZaENENEQxbFE2VWYwRmt2WUdYSVdxRVhUWDlQdnU2UjdIUzhKekJqdmoxSUduaE4xM2JCdm9SOTJNbDhaS0g0NGNodngvclZ1VHBWbkpQcmNSeWhqaFlSTmlGbnJFYW9lNXczOU9IVWJBMDF2bGNGOWgwRXB0UUhuamFLeEhUS1pxZDlySTVKbjVJTVVLQXU5TVdEQVBjOE1hU0JUV0xtZm90NzNXenZ4WGEvMVF2VFNRSEluWXExSzJFcklNemk1RGRqY0srVlR5WGk2M2piSTc5YjI3eTB6bU9QVnZhaC9wa0MyczJXeXdlaXRFUW50c2tPWXl5ZUl4dTlNV1lSWGJ0NDlvVDAyamVGclVDODFoRGtvTG1hT3JHRTVaajRaajVCem9QUVAvTmJmazZTRmpjVWhVWExhME5PUnN2eGZ3cTV0ZFpUSTJaTzJWNVVNVHJ5ejllRzFORG92ZGxKQXY0ZCtuelMvcTdsK3A0SURabWF1bzdhL3pTSFdLa3V6c1dwNG5rV1NmckJEWDlKbW9haXlESjhZcWNFd25KSnU1MWNFbzVRNnE0N2hsM0ZhMi94ZjFZMm52NmhENTNJNytHa2FoZmY3YWZJMS9YMHV6K0M3WGxsekg5UGM4akMzVnE4ZWZLM3VuaE5GZGpuQ2UwcHB2dmRjNkpUTzk1N0F6M01FZGV5YjNNOG16MkhIQWV4cy9Lai9IenNuQ05KYzJ6TzZ2aU03c003MGFmVnkzbDRPVjRvdHF2L2V3ZXB1WDF0SEN3SEt4ZlJpdmhHZ1NTOGNKdERDT2tIMmV1UGZ5VjRTTEl1NUhNVlJBcmtpZFA4eG12Y2FaUHRmQnE5SFA1MldIUFN2Zll0NGJTYTRlRkhuZ0F6OVFibDJvVGU5ODI1eU5aMnlEZGlGeDVTOWV1dWw5V1d0dHliMm14cnNDSlo3eGdaRitYWXRYa1FMRWttYzg2WkhnVlptTnlqRlMrendSNDFIN3ZQb1FZZUlGMzdIeEFUYWc2dGluYUxjQlg5b2p2OUp3ZXJTbVY3Q0xQOVJabit6U3ZHZHg0RDkyaDVNa2hEcG9tOWhqMjlkRThYWk9tdFFRK1g5MWFUQ2gydHFqMVRQRzJKWTVLcnJtWDNWdWFZU2tvcjNvV3Z6RU9pU2dzNEE4TGZaaGZkSllQK0x0eWpiQmNGNkFDdjVEeDEyVmFWcnovQ1h6V2VtdmZJL2RoYXd4LzJqdXA4N1RTUjg3Qk1WLzNnUmlLa3ErRy9peHczM1o1VFN0YjJ5K3M3MFExU2UzUkZtb01FQzg5cjdoR0l1TUJXUGZ6ZmllYmVRU05PL0srV0IyRHZrZlhicldnampCVGpWcHo3UG43M0pTMEdYbWNBblBYQzZpRFVOMXJBZjRsM2RxRmR1T0xFSmFYYWFpT0JYVEorbU94R0lqaWNsVEpqWStWZGFSUHZPc24zdlVUNy9xSmQvM0V1MzdpWFQveHJwOTQxMCs4NnlmZTlSUHYrb2wzL2NTN2Z1SmRQL0d1bjNqWFQ3enJKOTcxRSsvNmlYZjl4THQrNGwwLzhhNmZlTmRQdk9zbjN2VVQ3L3FKZC8zRXUvNGhlTmRQYk9jbnR2TVQyL21KN2Z6RWRuNWlPeit4blovWXpvZGhPem1udHBVRXNaTFUxVEt5R0srMzZSZ0phaHBjOXpKMTVRZ2ptK3VoR2hoUnZVb2NMSTE5c0J3VXRjTXErdVdkS2JKeEdsRHQxWnpQTjlOR2VnRC9jaTMvL1J1MUs3SjNvMGloZmx5amVQSm9IUXZHbHo3OEVUcm14cmRiK0VTVDZwZm40Q3kvZVhOVTBISElNTFJVaTdDc1c1UnhyVU4vN0dYU1VMNzMyd1VONmFJT2pUT282am5lMG90T1F4TFhrVndlNGxkbDM5T1BVUkJYYU84THYydCtqOE5YdHBkcmNnU3pkWkM0UmxQT25WeFl0MndkdUdaWFAxNm5TSDRTT2hlODMvODl5ZlR5cUZZQ2NPZFNEZTNLR2tTTjlTanF6TmJEZno4dnJSaURuWVJZazlWb3lycTRCdmFXVnVyYXg3VGZWdE1Rc0pwYTJtc2JIYzlSTjZpSnQ4U1c5V1hyeVFXTndjbVc2aHhYNTBPK3JxUWgwNmdQWTJVVDJoTHU2WkNURUgrOEQyVnIwWnM5TGYvR21zZk5UQSs0cm4zbldycE5qdEZWRXlRYkc4K1dNcDBVVC8vS3RJQ05EWktIdjRxYzJGVmExMHpibW1vNmNwMS9kbDJPMFlYelA0TmFTUEkyNXR6OHZiK3pSalhKR1g0aFhZbTh1bm9HR29uenR4c2thNHVUV2lqMXdiRzE2SFU0L2wzaWVHcGkzMStRYktRZm94V1kzeE9kcmVoTVRjYi9qR3hyRjFKYzJBdVNlNHpiWFFYdERrL0hhYWpqbllpK3FXOUxrU2RiZVd6SXREazhwemNOZENVSmMvMXNZaXMzVkI5TlFCL3hqbjQ2dnhjeERUZXhOWDJQTm03ZG10WEQ4RnUxdEgvdjZHbkUybFpRbzdYMnRkbWVFZW9YMWVrdDlhQ21abXhkWi9TRjdNZFFwT2RZZm9ZMVdwcllrNjNrajM3MzliUm5md25naThYMGtmOUlIVG9SUFpBODNxU2FtdVpWbTNBajFxUTgvSUN2dzJtbWY2UnJDMCtuMm1WY2g2bW41WDhMTmxkWHBPdHJCYjNiZFVDMXN5TEFnc1hEVFdoVGpmSlFqL2FCUEpuNnNuWEk5ZUF1NmR4ZHlkVXFiZUQxdkhPU2FZMVN2M0wyZk8yTTJ5R2JCNngrWG5wUFhIUHZ1bitvb1RlckR4UFAxaHBDdW1nWHROMG9KdEphakxqbUZkVlhZTThZcHZ6NjVPOTdYZEEycThxdENuWUk5QjIzb1k2M2xUcGVOZnlQSjFzN3p6SGd2bXZIREowUW85aEsySHdDNUU3QjBzS0YvSStka3hHSjd6ZGV0dGNMbjZ1dVhZbm1vYld3c25BTzZyL2pvcVprRXRxVHFXKzdKKzlaM1VPZTduZzRLR1BwSG4zL3JUczBxL3FzVnBEVkx2blpKSFlIcnBrY3BvR3NKQ0hWbWRUWVBCN0ViTlUxTWFxMW5jMk5aTHJ3VEM5VGRxZHVYbGVZZXJveUR5RytyZFNNRnU2QjF1UmpxWVdaZjBTZlVDZ2VFcy8zaGJTeittT08xd2JiOUhLM2JwYWczeGFLWis3T3YyNzU2YXZyc1dXYVR5K1YxK2tPY2JEMHlPZExtb2xCMDl3SE1lMFRsSDl1ellMWVlycndSZitTMWI2KzlMcGJwVDM5di8vM0gvL2YvL3AvLzdIMDQ3ZC8vSjkvQkwvQ3pUOVQvMjI1L2JXTC8vZHM5Zi93Ly9iRGNMWGMvTy9Fai9FLy90Yy9Rbi9yLytQLy9LTS9ibXpic1hid3JVd3RsS3pRd2JldHAxQzNkcUErdVJ6cy9EUktxYktYZTJ6SFZBMnUxeGxLNU82UlplQkFWcVFnSG1KVHQyTGZibEdVNm5TOTlSd3o4blN0NGNMT0xLdUJaYWRPSCs3UjBreVFmTng0VG05TFBFYy9oaWgwRnRwNEExa2FmSGZoSHJ2dW9UL3ZwZjM1TTdrdTdLN3ZNL1dMQytoL1EwSTJqWHFDcEpYL2JOeGFvOE1hMUdkaE5Sa3FxUFE1K0p0Vmhvam1xODR5bWFrZGF5UnJUa0piVWlHaVlMK0hpS3ZEMWtYTDFkQkdZS0ZiQTdJRDZlNVhENmhySmE1OStGSlVUYU9Xdk1VbUhkVFVKeGxJcDN3UC9URzVUN0Q0ZkVldFVSeEtTTmVTUzg5T3JoWEl3ejNzK2lJeUd6b2V1UUlqZXc5YkdpbGllRGV1ZlJ3UkN4SHFWaktTb1dwVzZCSTNwdjV5dUtjSW1PbVhYcnZGZCtRdTBLTW9rUE1vblZtbDZlVGs1MWVzNmJhbnIxTWsweTdROTluekxtaXEyRTFhVEVXNWxYaTJlM1p0cXF3L3V1UGFaaFIycmJTL0JGVzhIYXZNN3NMWVNtRGY1eWVPN3kvN1RMWHlpa1h0ajlWL0I3SkNPei9mVnRQK0VsVFpwU0JwelpIY1d2aXNrbXFuWDFlamRnc3N4by9YeG13U1c1SFhYY3hlckVaMmY5bDNNYVhFbm1aZzF6WmI3N2lIamVzTUd5T216dXgxbUJyd01qdGZaMnRzWGxEc3F2a08wOUFobHJLUTZXWFBRK3lJQ2hXcVBHcTdHcldjWFIvWlZzTzFLWU1IaVpSWWxYcmkyeEltYTRpYzUvTTlZNGY0YlAzMGd0STV2N2V1ZTNUdDQ4SFhPMGQrTnM4NkFycENua3VkZExBOTRCWC9raWMrejJETzdNZ3NaeENCYW1nbndraHY4RzRCb0JaaDZ1eEN4SGV6UXFXWGJmdVpCeGFkTHUxb28zRitIVkQ0OCswV3poVWgyWm1oS29pODY1RXJtM2NOSEpEL3lkYU8yMzg2YWF6dE1xOS9zWnVudm9MNk1DQUtoaXZVdERhc3drZCsxZ0JtQjFsWm9oaC9BZFUvMWtrcFRweEFoOWFocXFtQUJJcTFEZTlVd1VSQmZERWpoOG1DSUxhbzRtclgyZ1d4TlVkeXVQT2ROY2xLYm1ZUHI3YVNBQ3RNN08yL3o5UlYyRFVQUWJyYTkrVndIYlpidjc1M0J6dmYvcnAzWldXTEhHdm5PMmFyTDFNLzZOdUdGT3BLRWlUS3duTThqTnBLNnR2QjFuV011US9aOHJBUk9nYnV5OXJCSDB0MExZQzlBdnpkMW11VHpHaTREeDFqN2wzb0pOMk9aR2sxNWp4akU1MDJVL3MrWmRSSWkxMHF2dDdsZlFCZFhab3RMS3hYQzZJc2R0OWpyb2pQOXdhb2w1TGYwMG5LU3htbFJpT3NZRG1nckRUaytyR1ZjRVZSYjJuc0VjdE9pQjBLZEdXTmxobWpFSjBjaE82VHNZWHB6V3p5RXpxaSs0dmYyY2tRYmpOdnJFb0IyQkJyY2ZsdjhRNyszclkySTFsTEwwL0NxRVBVTkRDOTk2OWZpb3lTbm93Yi9YanpGQ1N0TlVxVU9aS2xiVWhpcmU2QzdDUGkrOWZ1MG1xZ3BwSDJaUk9Ic2JYcE40ZHJMNUdpSUI2dWZNZkVidE9VZ25peWR4MTEzYmZKZnZOQUdSNllpR0pwMFdzU1cwZ3lFQkxMWEppOHJNZ2dDcmI0eTlYUFhvbnl3VTljeU1UT0sxNW44ZFVyaWVrS2lxeGtyMEwxa1RMN21EaTNOVFEyT244L0F0VWN4am9sWEpsamZyVndYeXlPQWR1VTJmdHJGU2JSem9PbjR5V3hielZadVRxK0hjSlVNNmp0eWxFMG1FL2s3N3VYNXpXZHJ0ejB1dUhLczU4QTNkZHZxOXNRYktnVWhmcHdKVElWNHNVV01JNTRiWlh0UDYraUcxMUdDMmYzaExkUjMzWmhPdTh0ZFJzL3g0dmJpT0E2V2E3dDFsWkQ5cWdTOHQ2VkYxLzZpWko0ZHJnbWR1NXRyQnhJVE5LWFdUeFZSRDdvbldtb2E4dWVybFJVN3RVRmV5OGJPcmxBOW14dUE0QmRKdDRBNjR1Yjd5ZXg5WVhKLzhJa3dQeTU4ZjFtRmJURzVNREp1MFB5Y1AyVDNmZkw2MnJmbDdadlRuY1l2aVNqaHlnM1ovSEd2RjVIdTNKQ1dzdGpuSnlCem95ODVKQ2o4K3dSbXphSDJHWHVrK2RMK0x0NG1vNVpsZGEzd3gyeDVSbkRpdjAwOWJ0bUkrZ092dlNUcjFQbXoyVnZmSmlHTXEyaVc1WXhJR2NWNGhUb1lJcE1SK2U1WEszMy85cDd1cWxRZllLY0xrMHpTYWVJL2E5MGlxbGllbGFzaWlaU2ZXcVE5eEhmMzNGNUR5cTZqTzdNOWlLMUMwV1VXdmJleVhtZzU1ZmFodXVWTUlZMmJBY2NwVXRzRk9TQ3dkSk1MZWlRVDVlR3pQZGRzR1NvM2hMeU1MOG5RRXpmT2lNTWFaanYrOTVyWTlxYjlkYkdGYnQ1Z3R3azl6ZEZqcFdHYlJXWUZueTdOVWRkYStHTjFhaW5tMnRnZHZ5MllTaHg5dTgyOVgrZXJTMCtZQzFPL3Q2YThmMzI4czFkOTJPSXN5UGZicVV2N1dBNWFwUFBCVUx2bXV3NWpueW5xQmU4YytXajVPa1RZbzhicmgzOGkwMG5aR2NTcXRkTkU3czNrS1ljdVdza0drZXNZMjhHZFpVazdBNWhDcHJjSzk5SFJoS3dhZHFUdjdjTmJqdFh4VFZBdXBhR0hienpkT3ZwVlhaWFJoTEFOVjdHclF3dEVTVFRwWkd1bGtheXVIZ3VnOWlTZllmc2tWYlBkNFlrem15OTZuanJPNk1yUHZRQ1k4TDFheFNZMlZzU3NnMGNVR2IyeEhPOE5hdERndC96WlFzSDE3dVZjT1lDWVBzd0lsZmViSHJmT29lZWJyUUtqSk5YdWdLaTNYbVlIRm9qeDlwK256MUxneXYzUXV5M2Iwc1NlbDFOQjlQYkZXM2ZialU4NHZjdi9WMzNOdXRxTGVRblkzQ2wrVm0wRDVPTWVRVVE2YWhwcmhocWhrNHQyTnJjTDdONTdIcGF1QTdKWitHZGpUYlVEK1pUQ0R6Rzd1bGI3QUZpRzdxcENZbURpSzl6eCtyT2N3SitQUklYL2ZKdUlCNEw3SzJBREdLZFp0Nk5wa3dnZHF2VjB4VTJ0VXppYlZadHAraXlOV2VsWW9qNlYrS3JQWHRVWUh5RkhPNUE0M1dTSzNRSyt4MllZZmIwWjltK3VucS9TTGVpTUxiU2M3YkpLeDF3VVpaWFBubVJQamptK1E5a2RVVXladzRDQmlWZW04eFlGWW1QZUJ1cmpIWFhxR0NkVURGYVd0dXFpU3hCRnRjdFoyQ3NtSDVnVTV5RGg4VERHZHIvNFh2alA1R2xWZDBoWnRlQUZhaTdqcnd4L1Q0KzhjMlE3SnpCcUhEZkxVeFpqSzdVZTJvaTkycXpDZFNjMXE3VGxhN0RBaUNPSEhzL1lreUlkZlc4ZnRFTllrVUtLTnFKMWV0Z3Y4RjdONXFEMDRtaGhERUUwTWxVZ2ZvRjkwL0VuZ2R4SzZWN2lmakhJV2JYWkhic2FUb2FxN0Z2dHlMVWZ2NDNyNUY0VUxOdnRYcGRFNzkxUjQ5QUxOZWV3aVl4U0dIL0hSK0lpSzR4UGYxYjBkUFY3S2puZTJrSWszSWtEdWdVNHhqT0tCL3RJZDZYM1NLcjM4eXpveldKUFJqcmFRWHlvc2l5b2lRWncyak92Z3ExSStJak13UjkwMmk0OWdHWVVZSVlMMzM3TnRKSGdBMTFLenB4MnM5anBJZjRwN01KeUlmN3FmOUV0bE80SGtlOVJ6MjlSZnlwZk1PL3N0N2o1Qyt4SmFmMUlIY3NmWEVzenB5MjJMMGtVdmd5WDYxL0pNb2xOb2Y5OS9uWCtNZFlDbDltbzhkTjVOVmhNLzJ0MDNzMTJFdnZVY3c0bVJ4bWpKcjVsSXlqU2REenpHSXE2SDBjQXYyNGR1VU1LY29uYmJBcmI5TVM2M1BPcmpRZHNXbHE4ajU4K3dnS0NxNk1GMUNibEtOOVR3OEJTVnpKYkhrUFcya045c3ppcEh2TjlYNFhPeW40aVlxelUxQUFPR1hHaUpGOEJMWVlkNnpPZ2xocDh2aWx5S0pkbUpTcVpCM045bWlza0R6a0JwT3NlZ0FtMEVmYllvMHhBSkN6T1laZS9ZNzIwRm44bExIWWg1d3BrRTduRlBCSGVkd2Vwb0E5R0tzcHhRSDAyRlR4eVhXb2ZhUnNwVE4xNHV0V3E2Y2JMWGhQdE1jczZwOVpyakdNYUQ2anJkRVkrblV6OG4xb3VXRDU3Z01tankvc1EvSSs2S1M1TlNkbml0VmgySjY1c0o0bnRaZHFKTzIxL3VmN3BwNktUSDlpazA5bnovN2RCYnlPR3JueUJQQWxybU50NkJURDE5TkpodDBkVEc1aXJLR2xQbFlyWSsxMnhoSHEyeGw3Nkw4TFRLTHJqMkp0cTgwU2VvYmZFNXhPZU9lRTJZTllRYWVXeUdSR0tjNkIydU1HWmNwTzF2YjBqUFRGR05LaU42MWNnK3Q5NjhpUFovUVU3RXM5aHJYblExay9lYitpMkhOeUpHV1huMkhycDhOWUtjcE1QTVc5d2RsODhCZHZmUEgzSXV5ai85UDc5cndXcjN2Y25yajduWFdQT3F5ZUY4NFlWWDZTT0F0ZEMzdjJDSlNKaW5FRDlXVXQ3RHUwcnU5eFc4cllPaXYySzlrWCt6Q2haNnMvVTYxQW5uQld1emlmd2lqSGxTUjJRYzF3eC94MnpuNy9WOVRUZmhNRDNkK2hEaWZDdm5rQkQ4UFl3UExKSDE2REovdUQxK0Q2SjMwWVd2TjlXZ1lpaktCakhvY3g1bWM1V2dON0RLdjEwYjBQZFpsZFJaMWZNQzQ3eGNsTTVLcGN1cGFLMXQ4aXZ5MnpZTmJNdDE3TGJFKzBoMWUwU3ljc3dwUlZGVmhXOHpwYXhUdjVPUGJNVDF2MWw5dXFFanRZVFF6WU85Z3dMeW0vVkoxMVZtUFJkb0FYZ1hyTWFEcUI2V2dUOXkzNG5sMnB6NWI5clFqTDVRbnp0TFoxMzdUR3Rzd3lMWVZ2YVdjem5Cdkt6eE1HenBmeEErcTdBdFArZmNaNCtDZmd0VEwvUkRGTEpLOVBZWkxZZGxtOHBPeFFkOEgreldwZk9rNHIrN29aWHFuRXJNZFpLdGVNdGI3RVVNalkrVmdmS1ZqVGY1Yyt6L3BXTjJQaE8xa3JUOWFsV05ONkIzdGpMUlpDdTVRYkZCZ3phZTdRYzg1WkxLK3MvMjlucVh3SDIySytKMDRaL1pibHVQNG15K1Q1WitHWlhzWmk3L3ZqV1NucnNaYVdHVi9QbFBJdXJWV3B4aTc2M0Nlc2pCdHE2ek9XeGMycFVtZWhkbHRtY1IzZGpOdCt4ejQ2WWMwOFo0RXNzMmplOU1tblRLbEwxbCsvd0RxWithckxMS2hkUHM5WEF4Zll0TktBeEVwdEdvL3h1VEtveWNSYUEzeXZyR3lEcnRXQU9pd29xRnJRSXkweWpsMjN6VGxtRGZ4M0Z3TjdDV0FGaWQyT1lSWXBRa3ZjOEdFdTZScFdTNlFma2MyR0NUKy9JUldZRXpOYjFOcWptWlJ5cGd2T2JrTGlvMTVuL2ZyYWVNcnFUdjFaOFBLZXlmcHpsUms2YXhVc1BkeDNySjB2dC9haC9MVDFZb3lSYnBKN0FFYU9TOC9INzlOY0d2dXIvZWp6bklDelVlcVVRUWJ5eVp6UmdjNXVaZXc0VUt2cURQY285dFplUTRvQUI4SlVnVzdnNTJqdHU4MzdxOEFvdWF0aUFxdnNwOWJ0MytXTVBYeldEZGpSQzR5US9IbjNLQVptblJiSEpPYU1OeWZQMzJiNHBueGVqczNyR0x6T3Vpak9tL2ZaakhqLzlVaDdLUE9uN2RPcUhkK0s3MmxzUkd0em5rMXhEM1NHdFVGbkdXa1BYUG5CMXZuSGZITUJsMG1aSHNubk15WWVxRE14aGxkYld6eUdjWWZPNGxmTjJseG5GcUo4Qm1NWjd6Z0REYkZIUHYzMzNzdGoxYWs3enZidUsyVnJxR1lpRG1ET3U1SjVSZ0NYU0xFYXpFWlUxb05Ic3JMellyeDh0YlhEQTdGQWRENitkajQ4K091d2NFMlY5VWtPdGZmSWEvN1phYWlUT0J0WWp0SVR0dUpzZnhBZlE4NXdWUzlDdkc4TGRoM1liaG16YWUxbkVGR0t0SWdObHEzR2hHSmQxcFNsMDl5em5uaG1xeWdXNW1rNnRsMCtLOGpPaXRXaTZ2ZktMdFJodGhhdUVUU2hka1N1d1dhMHRZelp4NldZRzc3bnByN2RTa1BkaXVETVZTdGZjRHR5Y0IwRGJBeTczajNNUUNmNG1NNWhNSDhnYmlWamQ5N2l0OWZhZldJQkJlak1KdlU5WjFHWXJkamlOOXJQcHJhMk1NZitabXRiMUZabmJ3WGxSdHBMNXo2SXpyMEE0eGJnbFlaNzVJQmFMdTVwV0gyZFVEejNHQTkvdk00dXJuazF5NUxkMmtCZXJKWDJONXRSdFNyN2ViVnR6T01aa1NyWURCdTBWejVhdmE5SFdLNExYNjh0Q3RXRTc2L0hGV1lpTDlpZ2pML2lwVjdmTkdjNHVzUlh3ZVlMTHRvOEpCc1VKMktiWGM5dVFlN0FXS2dQQXR3WHJ4bXJ1SzZCUGM5d0NHMDF6V3lWdnMzWXh6MWR3Y0MwM1N6a0k4UVB4RmJ6MHYxeFRESFlwYWFWQkRIWXhabG5lM3NTOTFOOHFiY09sa1BPYmJGelpieTUxTmVveG1pb2tOZmZ3bGFmejZ5RCtnUGdxdm1aSzdEdVpUUHJYUFdhcnhQTjBhMEQxRk4wSmZVZGN4OHNGOWZtckFUak9MNHVsaFhvWVVKeTJKcDlodmJwNXd1eitHeHRubm1zbmIwRGFpZVBVVkRabjdjT1h0T0lQUDAySHJNV2xvYkZ6dC9GRmJ6RjhDVHN1dFlFZCs1UmtHSThDOVo0TXNxWW1iMm10UTdrQ0ZPc25Nbm04MkJXYStYYXZKOHpyR1p0TGNTUS9ZYy90OUVpc2RsZHo3ekV4QllXNXNCQmNUVExNOGs1WmIxUGtoTXNRbHVpQ29PeEZhT21nY1ZVTEpVdDhLRTA2ZXd0emJGTTdIV3RZbzlCZ0NHUjdGMHBDci9SV2NJNmFtWTNadzlMOTZydFBLbzhpKzlhejhMbnkweVhUeVJHQTV3L1ZZMkMyYnMwMUJWV2M5U0VsSElwQm0wQUdJak1IdW5EZldnZkZ6MWR3aTdGSFZGRmlYanllT1YyZlJpRnp2Qyt0V0gzTzVJMUNkaDBLYmEyVmJhdElmQWF1ZllXbzFtMThwbkFQQUNQV2NZY0wxeTl6bzNwQkRpV1RBbnBFNUZyWjdaWDVOcW1yalJSTFA3M0U3NVBSbysyRzFjNGJBUjRWVnpIakU2VVZFYldZcGpaQ2ZKN045WlNyNmhFcWpPLzJ4WlNoc3dWTXJxcTdDWks3TnRVL1pUVzc1VTAxTVBFY3daN0ZDdU5hb2JibWt6MDlaVVdhN0doUG95RlhDOXhXTjd6THJXM3Jva1I4Q0swMHROM2lwckRodGMwOEVUU0JpZmZSWHlFeUh0a1NnZGF3N1dOS0pDdDlNR3FuYlV4cDMrUndpWDRTOThPZC9mWVRqTldFcy9HUzhhL2tUTkY2OXFPejdQVE9vSzI0U28wdmE2NVJ6ZG11TXZzNTVQTUJ0ZUlUNFRZbG50dGRlWFoyaWJVbzlZOXp5NVN4K20xMVI3L0R1cDN3NVhIOElCbkRQR2dxblBjdXpiWjV5R0duRVMzSXRRMVY1bkMwRW44N01iVzByV2Y4bG42TGprSGtEZnNlcm9DL0syWmZRT3NQOWpCTlZPU0VsSVlaUnlKVFpmTmRnZExZSi8vQUIrT0Y0K1B2WUgvSTBMNk1XTHZyYjdxY09ma0dyTzhKazNYWTVUSHBacGxtTzFjcWF1SXpSZFN0Q0EraVdIc3lyNkpyai93TmNEN1BudTNKQitVdmJHQTh0UmQ2M2pFM3RMOEVUcWplMno1d0xPOXhpdHdjWEU3SGdJMnAzZ0dvQmRzajRvekpueWZpK3pUQlFJVkdwanJXU0g1dUNpcFdYVU5USEtudmp5TVhEbkMvNlcySGhqczc3RjFyM1EyOHBJYVFNaytNT3hVQXpYVmcyZVBIbThqdW9DaGtpL1h2S3FWNmtGaE9MWVdGOWorU2U3TW4yVUZOYUxZd2dnNGx1aG5STTV2SU9PZEswOCs1TGtwVzdtMXVObmJyZURQSzEyam9JdzNuaFJzV0c1enFJSkhUSHVJUW5sZzAxaDdNczdtRzFuT1YvWWhQRyt3UjZ6KzgvUm9CWUNjdDBqRTNzZEtnbXl0UVJWK1JyZHh2bmNwQXFrcDVIaDJhKzdkOWQ2R3dJV0s0bUdtbkpXcFVMRFlpSEZxUU0rYTF6bUJ2MVpNQ1l1ZjVUblNsYm1mTUYvVE5QYkV6ei9BMTV4d083a044Zk1Cdk1GTHorbFY5UkxXeUo1OHFWT3JJYkcvTjVZYS9pMTFoRHZ6THVDRHRZKzZhK09Oa1BMTXhmZE85cnEyTVdOdGpRb0tORHkrWTd4bVlMOW83UnJxcHV5N2hYTFp4S004WUxpbmV4SEpZejBCVmZmQ2VZRjZVdCtCdFgvMEdaWTl4MWg3TWNaZVIydmNwYndmVzRsdmUydFkvemJuVnpxUG9ZR2ZEYkM4UXhwL2pGWHlqaU1rcEliUGJlcUUxeFBXUVhKV3E5LzlNZnRTaUx2enF0cFZ4bE1JTVpwbTREREdqR2N2bjBIaHZPa0Zic1lyUE4rWDg3MEM5eGYzeTAzUE1ZRGZpcW9uV292SHhyZGkvY1ZjcDBIWlZmQjNyRzhySURXbWxZcFB3bXBxcFpwV3ZmbWhqaG1GdWpaem5TRm0vR04wUHNnQkhHOGhIc2h6MUdLOXBGZFpHODdVeTBEeklJOHJQbVIrdTVPdGcyVUJQMmIyTnlSdTV2a2F6RHZTdUFibUxXbk5QMXVIaDg5bTIxWVVOSzFFMUFmY3F3NTJaMjBRK3JYKy9YUGpyL3p6ak1lUFl0MmdMNGwzV1QrejNlcmNWbk43MXpOSWdXd3RXTC9veTMwejB5VHZOTnR2TU5lUUtleGxlOFlIMWRzSU9QUGNKY3p4a2h4VHNINlNxdzhGd0xrUUpqN3htYmEyOG14dDBkT1BlNC9PUmtFOWt0Zk02dFVsNyt0QjNhVnMyZlgycUd0dHZZbG9iKzh5M2hUSlJ3blpWcmJtRjg0bis3ZVZFRDlDRlJTcGduUmZkRWJkZGdFbjJkTzNPOVFNZ1dQbHoxbExZWi9ETWZTNUhYbXV4Q1JtNTdwUzJiTmIyUHVIMWNQbTdYOHJoMTNYd3FPS3V0UUYzeWQ1RTYyb0R4RDdqa0hpUU9CNThyb1Vad3UyZDh5eEo2MTlFWGRWTmIvTjQwdUswL0QyWFBIODlueGovVGhRT0s0bWVXT3MzRlp0Rjhka3hXSzV6YVdlUVo3UFFCelpvZmZGWXNoOEhteDh0b1kwUjZsU05xYzFtQ0tXaFBiNjlTTU9kUkxYVk9Tc0gvb080Qm1rSUo3VTNLL1o1N0xmdWJFRmV4YzFoemkvcnBYMjI2cUU0aU1PbWxTM3lMTzFCSkY0cFNxMkFXeTVsbEpNL0hBZnhJQTFwZndEdDdVanhEaDBXVDhocEVyZ0RaSDQ2YVEya3c2bXE4ZmJZVnRMTCtvekNkVVQ0Yk1jcDhLNWtybjJFYkVuN0p3UVc2S2xmc0w0cEo2Rk9HWFNuaFltU0c0dEo5a01YbzJhcW1BTUZjUldJMWppTzJzVUJnNjdSaXRUeDVVam5QRTlGK2FIU0E1R09UbkR5TGRMUE5aaXZkcjJnZUdBeUJwc3BxR3MwZjR0MkEzZ1R0dDVUdFJnK2xlTEVHb1pLcHpiZXZXcE9qRjN6Ym8vYUFiZWgxR1pNSnRXME1WWWMvVlZqb2NDM0dJbEQ4TnZyZUUwZ2xqYkJUTEdhSGxYdlg1UytEeDk5cTRoZWRBTHhadTgza0J4TzFSM3lzQ0FZWktqZmJBVTJsdjcwREZKdmd1YU96NzBpemluQmZIMzJnTFplUGZvM3ZOdDdHNHBsc3Z0NWVGMlRTR0lyU2lRSzJzVHFXKzM1ZytxUFVCZVh4TVhPcUMxZ0N6dVlyV0JBcDVkckU1d3FNT3h4VG5VSDIwNzNSeWJlYy8rcHZxREdIckdDOThaTnNpWkNtMmMraFRieUhSVWVmd1pSUjZ2a2NtYVdFMkFhaWsrM0dlNG92bjJCVnh3VmM3bnhYakQrSnNYUGQyVUVPV3c0Umhoa1RNOVI3SjBJTEZRb2Y1SWZOY2lkSXJjcms5L1FtOW9UcDdUQjkyMnlUM3IrYTN3K2FLTlhDT29jVUdmbU1mVGViMmY5dWVFc2NHQXMwOEt1Qk5aa1pBK2dyd1V6VEs5UUNIZlUydldpbUpmaVgyL2E2OHhEUDQzMXdFOUJkb0Q2QzVLdVVVb2E4UVdSYjVzaWRoNW9ibEFwa1hBTkF4SElsak4xeXp2SElsY084Ty9pMXk3ZzVyaHJzYmZqL2srZWJUZHlQV282Mkp3QUJOS3RaNjdMQWJTVkh2VXpPeEVxWmFkY1VOejdKaFFMMmNvQWJlVk01Z0dYVy9lbDBzWTh3UEhIQWFKc2tOTllzT3E5N29ZSC9TZC9JODFPS2NldysvTzNvMFROVHk3bFlyeElGNTZseWQ0emZJNzNRZE5jeG5FMXV0a2NpaC9WeUl5aDBqeHRFRlM2b3Y4bDJKd1lmNW03ZDJYMitvY0YzcUtsWEh0MXA2OHEyQjJQcE1VNnNyZUYrSjZMZlZnUHdCTEdHSFhQamI4N3VLZVp4ZVk4WHllOWpyWmQyUzVMMXVYVTE3Nkptb2F2NUN1UkI3WjU3S1ZlT01jZThxMVBrK3dOelBQRGlNMHl6VU5RN3ZGYW1OUFV5UWZGOERIbk9FL01wMldXRVJmb3ppWHhHWWJxTjdaTGY2TmQvaHdYd1N2VmZOY25lS0s3OG1yeDZmWTVEd3ZvZXRScU9kWUU5d0JMZ2o2K3dMZnFsQk1TbndTeVZ0elRhL0xzeVhUMTdOM3E2NWN4Nk9jSlBIalkzbWtXM0hZVWFTNzZqK2REQmVhMjNFWjZtREZNd0NjY1Y2N3dEWEk5N2xRSGN6Y2V4eGJxRWQ3cEk4MkpWOGRXd3ZmR2V4ZFdadjcrdVMvMU5ZZjEyRjhWNHc4OEdGdm5lRWg4WWw5b0hPMlRYTWZkRlVobkZCZEd4RUFMNThuMEErN1hJZGt1TkJTRGtUUExzbWR1UzVlUko1bDV0bldyb0FsRlpyN2dickorRU9lbStFaFRlRGZ1YXMrZUhLTmdoMHI0ZEh6MlR5bE9LTWhWQ2RqT2ppOHpzMXl2dElleWZKTHI2M0c1RDRlamtQdjVwaWo3MzhFN2pESFp0NVgxN1dPb1cxQmJSYzFqUVhseFN2R1JtcEszeFhvOTNFY0xmQ3JpczBUdUpuR1BwS0h2OWg3YWdheFF2ejgrMzNOYjVoOWhWcjg2K29QcW1uakNIVllML0plYk9JcFBwVGlFMWw4bC9HdXJMbnVKdXNsM1lWTDlGaS85Yy9wZzNnNGlISHMyOUFEdnNkbjJVVnNhRFpYZFI1RDA5b3kxUU5pSE1ZVVV5dUU1Yy9ub05kNWpldDBGdWlQd3N1bTk4YkJWaG1yV2RBS2ZpcHFUM0xOKzRLK3NyYnpub1h6dlJ5WHovMHltM01yNklnK05yNFY0TWZOK0ZKb3JGcUIvOFJWMm0zQ1dJRktISTB1cllHYklBN3FZUVZ1YVJEVDl6LzBuU0dKWjVZbmM3V0d5Ymo4Q3Y0ZzAyejAyZnhmMkxXS1dMOGQ3VW5RL2tRWVQ2WmhyTzE4WjdqSzV6c3lYTzhCTllkcmNxYmV4aXhmN2ZCbkRGVVI3ZG04dnd4N2gvZ3lqdHVKVWRQYWVlMm42U2hXR2o3bHNXbjF1cUIveW5TU2FTK1A4ZE1lc3BxVGZ0d0hGYm8yZ3JwdWRUREh2MVdYa2IvdlNweFViVnNsL3N3QnpPQlp3TDJNbXIyNm1oc2t0c1hBS3l3clNTRyszWGxPaUtISFFYa3l6MkxjSG1pSUh0ZVZzVndleTY1RGZjcXgvSlFiWmFZYVJSK041TmJtTGU5RDV6MU53SVkrcm0vNUVYV1RQeW1lcXRFSC81Mlkrc1J6MUgwZ1k5RElyOW5mSGhjL1c2d25rWDNFZFUyUmZ1Qzk0NVR6aXhabmhSK0l0NXI3dWpYM0cySzRzMnM5eHBOcjVITklnSms0a3Z4aTVWRWU2N2xydDJpdFlDblVUenZVMXNxaVdwamJvR3NLYTJ2Vng1SGRsNnZ3bU1OMWhrSXpObjhKcm96aDhJSkVkU0FQbEhMdTkvNEhhcFhWd1psZFAxdG04amE1RlBQREhvcEliRUZqZk9qYkxWMGg3RTYySm83dm1Dc0VjK280NDlJRVhvWkViYm8yOUpWQWk0TE8yN1h3VzNjMERUSk9IbXZCY0ZsQ3VmbTdaajN1ZlFjVVIvWkY4UDQrSElmMnJ0bTNPMmZ2YStQU3J1ZndFVm9PZ1orK1dEOE41V2lOZEk0L3ByeFVUQnR2SnZwdWUxUnZaMFU1RFJVcDFMV2xOejVrM0JDZ3lkTmxmRnUydWEzU3A3NmZJNlZPRHBYTnlHWDJXWVJIU2dTM2x2MHQzWDh2RDlZR3BENVN2cnNlOGEzdytYTWNMTFhYOURzU0ZTUEFWUjlvbjBTM1pNSDZLOVNCb0NaaEh4dC9UQzFITnlOa2E4dTdaNXc3aGM4WFozVDFEdk5yUEs5VEY2NHRSWjQ4MmZVNlZDUEdGZXB4MHJpRTh4RXc3dStwUzdXVUFWUGl5a2ZzZ21ZdS9vUFdWV0JXNDlwOGhXTWtvUDkyTWlmZ2piTTFwRHI0dXJVQlRVRTVhaFd4bUdMY2lSRjI1VTJPQTZQNlNwSklQYXhtWFd1RG1zUEduZWRTc0k5UDh2K0xNK0tsUElEWEc5aCs1THJFV1c3TmRPZkpaellraHZjb24zUEduOUZqZFpROEY5QVdIdFJwQjVTL3FUdHN1QTdsY0lLYWhXZ2Z2OHo3Q25GVzZCZzdwcmtXb1JuVjB5Yi9EOW8zM2F6ZVE5WTIvWVB3OGRodEdqZ3Mxb1MrM2NlWGNYYWRpbmRyTkFlWnZvTVFWb3pHbWFCOWt1bVgweDQvblZXUTZjeFhTTG1NOWhTWG50WHovaGcrZ0tDSmQyNUQyTmJVZlo4dEZBK2h4eEU2eG4zOU1iaS9QTytrdkFOd1hTMVlHckMveWM5UGMxSFhiaTA5WnlBVUM2Sjg3aDBIeThIbUN0L3lzcWdSa3VtdnNoNnlheDlUSWJzSlBBWXdQNXk2amlmVVI2ODdjMTUzeHVwU0gyK1E5Z1JubTJ2MlMrdk9YRjN2ZDBQTXlPc3JybFBrTDZJemY3enZCWG9OOG9aalJzU2VDOTdWWUdvQkIwNDR5cy80VTcxMUVjYU5zTjQybmFWNno3clFIUHZjM3NFZWNvbVBtRUVma1hKSHk5cGF4R2RudWhTNWJzd0h6MlM5cndaNS96c1FuZEc2Nm52V2xLY3BxL3ZCOHhad1k3eGZJZFpmLzR2cUJHRWh0NzEvTGN6RUJleHVwajlDdWVPNG5XWTlSWWJOMzdyT1l1ckdFL0h6T1ZaVFgxY0FvL2VZR2E3NzhEdjFadm5yekhUeEdYMVdUeFRKdmRuK0ZjZTVWTlhDNjliTkdmNm40eVZJYnRUVnN4YmtwMk16M2ZkZ21YUWw4ZTF3bmZjUXp6a002L0hUMWVoL3hWYkR0ZkhPczgzTzNadzltb0ZEWFZzanNrWkZMaDdXUjRjZXE2N05nY2RxdVNqTi9QVGJBanhNa0lNc3BxSGRhdmoyZ1dydTB2b1N1WmNON1Q4S3pJUUxZaXpGbm8vV0crbXpaTGxWanU4djhETlV4OVVaTm9Uc3JWOG9WcHBrTDZDRWNZWSttdjhuMW9SNmJSYzVOOGxuQzJjZzU0U1paTnJJUGVoWHN0b0djS1hndVRjT1UwRy9RdlZhbk43dVkrWlRnUGRtTFZwdnZzaDdTRDhQN3gvV2t1bEtrZjNJZWZ2N0M2ampmTlF6aU1jRDc2aGoxK2Uzck1FZEUxZlBpdGJqakJIeE1ZSmFTcjhmQzVINm9EbTZyZUl0cVI5emlYT244SHVveHZ2ZVVkT2F5RkVTMnExZkJSOGFvWm1LWGNmWStIYUJ4elBEN2VDMHAwdGNmd2ZtT1VPWjJCSG9FVzVjeDFpeS93YWNBL01qMmZlTU9JL3p0VjVRZDdpbDlWYUJubENucUxsQjdacWY4MTRUSDlEMGJPdFhUOWZpVUxlU1hPT2QxM0NOZmFoUFB6V0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQlBqV0JQaldCUGpXQi9tNmFRQTNYR2Y2cTJWZWFrTSt3dWU3MDdEdzBlMmMxNEI3alE0QjVSRGtrZHVOMnZVUzhQd2IzUDdLSDFieGVWNTZEZjVibHR2Q3ppUjRCbGlESHhVOHlMaHZ5K3o3NzdLdHRwWUdzTGF0cW1MbmRwZk1JV2Uyd1MySkY0S0ZzZysrVXN6bDVDOFVaWjl6Ti9TSlFLOTVtK2pvViswcXNKdHNnOFh3YVZsMUwzcTZydm05RVp3TnUzN3RHT1VEZUt1NEo4TDhWdk5jbXc2VThSSjhCc0tMYklkbkxyaDNpN3cvY3oyei8xZFI5WU85WW8zdXFnQ3M4K0RwZ1g2aVdGY1c0NWpVZk9uOEZmT2pFTjFmdDVYSy8xc0N1ck94Y0dXKzhCMkdmV1B4UkUrdEVZNTB6cm5ERzRWTDBzNWUweXNDSFYvanJ2QzlGc1dBMFA4SGJpdWV1eHozT3Z1TTlmYWdxUHEvSDEzWSthaVpBZkRiNlVxNEtuMlVjTlh6T2lXTHErWDdQOHBiTWR3VzZsZ2J5bytPRFB5eS9xTU56dy9iTWIrT3g0WnBodGJHTzJlY0tQWCt1N2FlYzFKckNOT09EWmpWRXZ4SUxXc2FSZmd5ZWtUM0REVTFDNExzZnErbWJNMng0ZG9QeTcwQ1BVcUJQcUZHdWtrQld0cFN6VkVubzl3dzNrTHM0ZzAxUFovTm4rWHVZQmlRZUJ4NkhxbnBjWFg0R2RldlpXaHFTdUZrb1IvdWR1TGxNRCtFK1BHSUhQcHZ2UlhxdFFwMWZ0VWZKMDhmVWhuV0Y1STVVT3lHOUQwOXFGYStScVBoTkwrc2N1dkZ4NzhyYndqd05jTndrU0ZZYWdualNPV0E2QkhRMGY2OW1ZVUhqTHEycndTbFltN29EdnlQS2ZVTnpUSW40UG9uWTkxR2xib013NXJPQm1tYUVPaFNUOWJmWENoVE1uOC83S2xJVUNIMEgxUjFCY2d1ajVYVnVtbk83QXRvM2V4UmJ1N0E3S1BMdFJVRlgzZmkydGVoMWVKMURnbXRmTzErVlBHVVh1QXZ5ZTZhMVJQTGZQVjA3QlBweDdka2prbDhCTngrQ09aNm5sL2ZqS3RuTXoydHRqZCtpamtmR2tSTVdaOUpndHQra21yUmRjdy94SnNNK1Z2dUc0OTdqczloVXoyVHJPMmJEWS9YVWZPWXdpcGdlQ3U4bExpanV2cXBmVXlPZTA0ZDdyMUlQNWhLbVQxbVVaZ1ppL0VUdUg5RlpBcFlycW51dkhhYTBibU5zU016aDIwL1o4MVhQUHhkNnFKMWg0anJEMWF1dTdBT2FxLzd3WWhmcVJXUGdHckJHb1gzY1FCN1RVR0p2OXRBMWd1OFc0TUE2WDZlbUVUR3NMRm1yRldvR1V5UjdEWVl4bmdleGx2cHRhWU5rNVVCNUVvZDd0RFFqMzI0SmNFRFJYcUhuUk90UXR4WUY3amc2Yzc0RVhjVTlpbyt0ZkdhNU13MWlaWVBvUGw2NUREZEorU3FxZThHQnJsVG1OM1U1c0dyNU16aXJJcjdzMUxjT0VzRTVBaUYvN3puZTJtMVN1MXAzVDVqNVp3djVocHBoT2JMenorS2pFcitHTHNDam8xdkVMb0V0NjFPOFRZU1dpOTBET1NXQkU0enMxLytmdlRkclVsVFo5NGEveTdwOVRwd05XUFpwVDhTNUtHd0JLYldYV0RMa3pSc2sxQkxMeFBLMEl6N3hmUGMzOHArWkRKWktZbG05aHQwWE8yS3ZMa1VncC8vd0d4cm5LVXpQbUY3L1ZEKzlva1VXVENBZm1HUFQzWlN4RlBYUDNwc0ZiTTNCYndSYVo4dDVYdG1ncTJkQmdYOUs4Rnpmd2h6eDl1VTFRWDkzQ1o1ZW1lUWVJdFZIMTMrRVhyc1dZOVFrejVEaWZEWE03UVBQcWNXamZlcjZscTNiWE5HeVEzNnl4M1RNbDhPeTVzenJ1L2lEYWNuQU13L3VPQzZzZjJGa3NTbWo4M1JKWXovLy9oVU5ORlpYeUgrUDk1S2s4TnlpQmduNklYa010cFhmVStYNTRjM2VIVjJIWklzVUNaK1FNM01BYXdmWWx4amVxNHF6S2VJcTFrZGhPc0cyRW1XZ2dhWWdDYXdYcjVtYzJUZTRMaUxUTzJUNHU2VzdvVGtFcXlHNWU2ZzVlSURUWHR4emI1SEw3eFRZaTZIUGVEbnUydlROemVwYXYzVEEvV2l1L1U1ZExDR1hzOGxoeHorQ1RhTm5BektKY3RWZnJMWWVkelkyenE5Yml1ZU9kTDdDV1pSclZ6Q3ZoYWlsazZCVnhrQ04xR2hwMDMzcTZXcHNERFVzVWFNbngzN1BHRStZcDk0dTl1MnJlVUtESEFwNklVS0RFSjZSeU5TamI4TXNReTlGNkRrQWZxRTlaYm9XNzNvenNCZnk5N1hEcWJQaStGaWh1UWp2djZRTkR2aWtYRmNjdEpKeW5MaEUvWlBya21zSjV4WFpwS0lMYXJsYlpMb1p0a2dlZDVUbUFOTUo4c2JiZmxlM0M2OFlvZU1zK09GTTV3VFBkVFhTeUJZSnZTRG9FMVh3SS9xMHQ2QTVGOEhtR0RBUE9JMXByQTk0TjY2OWxRVHBnVFNJMWVYeE5JMXlKNVZFclZHQ3RFK2FMNktIenZtbmZUTlJzV2RzK2JrTzc2QjBEelFHV1hCZlZ2cCtGOGluYS9OQXo4QTU2TEZ5TFpYeUhKTG81MHlaWndQWDNwd3dIaXoyZGVWbGtzZlRkV2ZySnZDVElmTGF5OWljZmVsL0cyYWpZL0J3eDVoOUZ5eUI1MDVRTHlZMEh1YjRvTThaRjgxbW5IL1BzUkROWlZQQnY3QUo4QjQxVm9PQ3RkTnRiK2c0QUI5bVF0ZEorZk5PQ2F0ZFdlY016d200Q09EUUxPZ1pLNFYzNm9FMk5zZEp0Vi9SWkEveHdTQlY2ZjRNUEsxQldubEhMQ2RwdVZtVXV0dllQTFQ3MzNvMG41akg0dDY2d0ROUlluKzRyWndyNnViQm43UXZ2WHU0N3ZmSi90enpBVjh4NW5wVEVEdlU4NmRhb2UrOHNYNDFPMU5pOCt2cG1jTDJRTE1jUjNLT1FUb2lEWFA3V3J3cTlzZzI5RlFWUDcvTmhvOS9pVHhCUXFzeDF3MHI4c2RsbnBNdW85VFkwSGNRZXNOWjZEa0VMeDNBQ3NLY1NwMVZvQm5ncjUzci80bThKTTIxL0Y2eDFsNkVoZDViampjb3pqMkplV3pvR2RZY05kQUFrMHZqZ0dOa3VxK2hoMVpCVnZrTjltNXB6Z1BlOVE1QmROK2U2T1RGb3ZNRTZrUzU1aHpqSXFzazhOb3JuTVpIcmlYUGZXblFDbm1IaFVUdGpubnduWGhWeHFteGpwbG1kc2JmdzVHK3d3aHc4YjBaYXJrSjNYdGowNlgzUk04NXFiTVpUZmo5TTYwbTBBb04waWtkczI4MFhzVzlFV0N5UkE0aXY2ZXo1K1Y3TytqTjArc2lUOTNIMXFMaG50N2JEK3Q2VDZhNndvc0R3V21zaE4vZVpzT2F1Um94RGVTTTdzcysyZWdEZDVVTS9GWDhaSWovLzdZZlBKTS9CdDlXOFJPcC9wcy9XZnpMZnJ4ajdzWmpxOFkxSWRBQ2NsUStoem1PczloREIwekREUFlyRitwRis1bVRHdXRJbTY3N2hydmxmaHgxWXlIbHB6MllQTTdaYi9ScmUxLzlCVXF3TlNMOTJtdnFMazQzVzl5S3QzZjNkV244cmlGMlkzbHNKVVlsMjM1dmxHRFBYWTgxaHZlQy9XeXVwMWo3dWtWK2ttQmZYNk5KK3hWcnltNnNHUnZrSGI0RkVqMVk3QmtQejZhN1JTM243ZnY4OFRoOHJ1SElXa3kzTEVvZnZ2U05oemRQNjIxZVhoODMzMTNsemN0VU1YL3BmQzcrLy9QWE43L2J4c0ZFL1RMc0ttMS9rdUNCbDMvdmYwdlhXUDJlTGY1M2tDMys5ZFJOOEhpaWh2bDMzUFdtOHQ5Wk8zNmFMLzdsS2IyTmx4YmZ2OXVha2NQU2JGaWR4NW1XWTFMM2V0MWxVNHA1citYeTRteTY5aGtSMTF6N0RNekZLMWhIcVg2b1ZILzJraTRQNjUzK1FENjV1UDljdjgvYW51OG1PRnNmMHQ5Q3htTm95L2Roa3hYZ0NaZUxxaWQ1eVhOUytEK3crcEtkQk5wNjNUZmJKTlpjOE9SZzJvNlh4MjNpajJlQmQyaUJ6ck5KdG9GMlVPbDlWSExvd3J0NmRvMUxjME92MXo3MTZ5NzZ2UVdPdnZ5OGhZY1N3MVZlM2xNYTRJUk1ZeC8xeUtZV1gzdDJqSXJ2bnRWK0xkMjczUnJPSXZPUTRMdjJISTE5VkhBZW12Y2RmWDFmOHRyTCs3VEJ5YjlqOEJRd3NyamJiZ2VldXI1bkhUeXZTL1RzZHZQM0wyb21UdmVsMUdjRzdXVHd0LzVhNHZhN2kzZStmeElZek5DeWQ3RVh2NVZxS2xXOWVvNVZGdkVmVG8ybDZCM0ZYZkEyVlRqdnBMNXZTdk94N0s0OTZiZkF0NVdiM3F0dks2VjZtdkJhTEh2ZDVYaVFlK3NVSXBNc2tUOVNQa2x2SkVOZThPVno5UGxrMStMbjYreEZxWnZlVVJPUGpYOVBCcTk0cnRhZEpOSFMrUjVVYTdSY014SmlTcGh2Z3lWSnNMZS9aL3pMN3ZzamV5UzdkNi93R00zdnYrUTcrdjRaYU02QlRmSkRvaDdEMTFZN3Y5NEE5S3k1VnA0MTJ2V3RFV0dla24zUVFBMHRSNGtZTnVzMUJONzdQZmNNWjRWby9HRG9LNXkyNitmYUdZMmowSXRKMUhMR29kZmVudkZBaC9yRElPWHZLK1cvMXkxcWRiTG5pNVFtc3ZteE9xYWp1VnZtNVhWeVJqSU84ekxLOUN0MVNhajlTK0JwcTdGQzAvMjFhYjJ0R1pZbTF4YVJ3bEJmMFNZNTc0Lzgvcm1GSnZrdHovOUovWWtOaVN6bkcrQUZic0IzVFRSM0gvZEc2OEFqbXloalduWmlIazBOOUszd3RRWFBGWUs2WE9kU1lGQms0cFFUWG1xVXNsNVRyby9NZXM3ZngxUFYrTjBkMmQ1aXlyQ0t4WGZoODhpcnh6MUhHdmxTdStkSWE0WTE1cmtJYmRVc1NvMTJ6VmpjUVNzTTh0L0ZTMk44Nk9OeXlucmNwL3ZmZXc0eDRDdnlQT3NMK0JWSXhERllPNnlaUHlCYVlicUd6SnpiQ2RqVFNkcVpSeG5IdEppdWdyengxdDdmY1crMWJQQVBpOGp0NTZ0TW4yaks1Mlk1SjBFbStCS2xZY0VQem1LbWN6Zm5Ycml2WW01enZqZmRxNCtCbGhEczliaUdEMHF3NVlJMkh0Y3JUOEN6dWVvTi9nTjVvRi9CUE0rVzdsckd5eVh3UmhsdWpZNkE2V2paQ2VUVmdQRllKZlZycDZIL1NTTXRpZ2JhSTJjOUwvUDNzbzA5ZFU1amxuZDUxWExJKyttUEI0NDMzU0lmeVdCVmFTeTBSVnF1bXdxZXg1amhsMVFaM3R5bm5vV1d2Y1BtQWJoOHJ2bjFCc3lXcU5Oc3BqZ3JhWFM5MXhQZ2ZSVEFmaFErQmhMNmoweHJRMkMyU25VVTAyNFh1RjZvRlcyYllXUHJlQ2ZOc0xHUjFsR2pkQ1NoZWZ4dURqN2pscHNGNERQZ1pBSHorYzM3QWJFSi9oNkZ2aG5IRDRIbXhWejNXUDlxQkZyWGRYTkp6bWU5WnAwUWdiUGgyQVBoQjhiODJiNWhyWjJHWGp3Sy9FYzI5bEorWDczVHN6NHA5K1prTll0dThISmFzTmorZGs4Z09VMUM5aitIMXdINkpsa2c4SUJBSzVUejNRQXpCYjNxWXMxVTF4TFhUWUh6dTRSN0Y1aUwxZWtjZ2R5bnkvWWI1Q2VycURYZWNoeEFNVzd5bnNaNURrZmpSN1lHa3lUU1ppVmZtRkdDVThEMnpORkVWeGsrd2RuMUxRYzg1SU9Kdm93QnUrTG1aOVZuZWlLSEd0bWkyLzJReGRvUzYzTVFRbzg0ejVkL3NQL3VwSG1OdjZzbmN2UG9jZFkzK0ZtdDV1c0p4alhLWkgxOTNXM3NLWkx6OW5IVGRMd0hrOHBhL2p4UHFBYWMwUnY5aUJsbThQbm1lZkRNTVlkMDdoK1JQeGI2ZGFRMDdsdWM2V3VzdFNISENXVXcreWVZNUdLdi82VHh6MnZMWThuOXF0RCtRSStmdEVZYmV4OWZ4K25LNDNWdjhHbHFxaUg1WVM4TnFMK3lQYUo1VE9IbHVKYUM3OGpxVk1zOFJ5Z3d0S1dhaFd5dFN0TDcrVjIreW5Gd1daeE9ON0hYNWhoUWxlWTlhMlFOdjNEcytyVjRuOGNGbzlMK3BOK2lIY0RlZ3pMYTRSU3RrS0lta1RYTWRmVmhmZmVxZnhOK0QxZzdMR1M0Qm9KL0FieWEwcGtYWlh2Z0JPS1d2YWpINGNycm9qYXN2emZTS2IrSEhxckFRVG1TL1pETFk1YlhXRS95NW54dWM2d3g0SzNXeUVQTTU3MTd4N3F5K0MybDNvdnR2RlllZnhjbnVxQ3NaOWJXeW5HOTBPTUltWmFuaUFjbE1KOUU2WnZKRHBzTzArTk4zUXcwTVZsZmV2MHkyYzl3Q2g3cHM0ajc4M0l2Z0x2TnlmZFluUDFHNXN3UzcyZks4eXFPYlM2UGNjcmZEYzBwZnlCL0lYZ3F6OGdiWmZTY3hxMCs0eVdrWlBuc0dmdkJYSjlXNDJOVmpUaTJUZmhmdmFRR3dVdTZCeWtiWGhQZi9NNzc4Ny9QVy9QWms1VFdQZUFBc1duTUVmUGwvQko0N2phMmJCVlAyaXVjZFppdXlxdnlsZi9HLy9tZUFWOXhsbXU0czdGT1l4LzgyQURqeW1wak5tRTRTK0JlUytqZTZobHU2U1JhT2lza2svdjlpcHYvaVhIekNTYXpydzczY3MrRFBiSXQ0ZGdPbnhpbjc5Z2UwVTd3N1hQdjkvd2FYVjNCMmdGNlY0aHhhM012K2RLOG83a3czVHUyRFo5TDB1OUE5TU9NREdtdU1qVU5KYno5MmVUODlqbU9sL1ZibkhIZ08yK01jOU9iSWJPanhHWTVEdEgzOU8rRE9mQnphRzRqL0xucE8xbXlXbnRiUVY2YjgzYU1ZNlNSSlU3enZKNTVJOUxuWXYyWUpKL0RYSk9WcmsyNjFxWFhkNzYvMGJnRTlqNSszZnllRjFnYnFYVjZHU2Y0NHVTbFY4SVhQejltbzhkUDlQZmxaOWRFYzlzMysvdEtucE9WUFZIWmtESnVLTlRjZGttblkxMjhRNFo3WWpWVWg2RFVVTEUxM25KTU9UdExmWWl2SU5ZRmZyblcyVVRtZ2NUbWRPWk5qZEV6V3p0UFU2WHovZXpZeU5lVlZKd2VTTlFhenR6eU91bm0rZmIycy9lNFgzbnJKK1d0aXF5SHhXMTFWUkVqUHB0dUd2ZVlSazNGTDhFb2NsM3NrYnhITGRibllLNFB1ZitpVnNtWFRiSzlsQjh5L0oyYm9PNyt0T2NtNTkyV2MyTkJDK1VvWWxYMnUxQTd6WkEzMmtXcFU2OE4vZ2w4YWQ1YnZJWjd6clcyUWVmN2lrNnlGQjRMOW1iZVc1OC9xc1BQd0VuTHpGMXp0UXN1K21ZMW01KzhUMTNCUllqYWZVenpmaTJZSWM5NERidjZFOWI2Njc0MUVybzE4eGUrQnd6bXVsN3BnL2RXdTJBT3RjeTJ1RGJ6YmtFS3l4Y1lMa240U09mejAzUjIxL3E3WEE5Q3hYTTlRWnF4d25OZHhVdG5oVm05UCs5ZjNoRW4vWVExZTBMZlE2SDF4elVkbGk3SFJIT09lSzdQUlovOUxyenVCYzNIYUF6VUhQZmpFSTQ1T0l0L29HUE84VDc1YitRK3FpYVIyQmVLc2I0dlhveGYxN2lOdis2a1pCdjZvemVYOGJGUE5mM3AvQzNGQnZTWk81bTB0OEZOMnBTTjhKS0ErWGY4WkhXRHJzWXcvMjYzMExFcTllcVlYdFdjNjM1eHZheUJkOWpobGk2Vjg4Q2NNZDJIRU5ZcnU5ZkJYMTByNTNOMGFtQWVJZTY3d2VaUTNrdWtlK1k5TWJRWjhtMFZMMjdBL2hrMm9YdVVwRDRON1BYczNJVllXaTQrdUIwcitUbFlRWG8yM0REZVluOFBKbm1QdlhoSHNKL0h3TkdKTEZlSnNvZVptLzg3SGUrMmhPYVZzUXc4c3ExZ0w4MjhMbHg3YnQzSzlZeVdEbWh6Tko4N0l5WHdiZVhhUHNvd0xxTU1lYUNaOCtmckVqSE9mSE44YU5xWlR6bmZ2dVFuclRBdjVBNTRIdFBQMU01dEtVOWZaZVpxeGdxMExmYTFuTlJKN0xXM0VqbmVwbStNMUtpbEF4Nndydi9KYW40Y2sxaXZDOHM5aXNaM1dxTnlQQW9wRFNNMlpuOTVEU09JcFh0Q3Y4dGhYSzVMejM3aFhCLzcraDZiaEtEMzNLQUY4dlUxYmdGdW1YTVpMc1F4c3JWMXNTOWRqVUhrejdBb2RkTTdlV2ZrSEkxN1hFOGl4OXhBSDJyMmR2UDh5clZ2bnFYSE8vY2JFWFZRNEgyQ0h1TjBMYlJ6Qm41Sk84Y2FxZGhUaytpaWZxVE1XRFhWbm1tV1l6NWYwcG9wNXZFN1RSbFU4SnJaV1dQRkdkUGdaVG9kb2ovR2VKMXdScjNHdnAxQi9iYzRaMWZBYWZEY05lcnFKUExkQkZ0WDhrdlBWZWg3amMwZVBZOUwzSk1MYTBwV3Qxd0tJNnp2RVdnZnRaZFRHc2VrMDd1OCs2bnBiaEU5YjFTSVZjaUpWemF2ZHpqSEV4MGZ2cyswZDMzenNNTnBUSE1IK200WGRBME91c0kzbmZuRXNMRncyN3lIWGNvcE85c2c1MmtXZU5ocmZQdUNiMHpLdVB6LzZsdlFPMmMxZjFhUEFndytlRGJBR0xjWGdtL0IzclB4ZW5FdnZFRXo3cG12ODJucXByazNGdkNoOC83TUNzL2Y4WlBnSEl0YWVuTFY5N05CMzFPcTM5bUlYeVBGSzJ5eTMwdlY3dUE1cnVvY3duMzk1Yy8zNktxWDB4a2NPdmNlSzlXVFZpaDFYMSs4MGZyVXl3bnFYT0JwOGdCNkFWQXpZN28yVDVjOWhsendiT2ZyVy9DNW9FNkwwOUVLbTlPUG5CTTBIOTVLNnlnWStqcWcrM1ZaSDVsN093YzBwdUZhZkR6bTNpTVBmTTdWc21iZW9IdmRIekR3Mm0zaFVWUmdhZXcxMWtZLzZEcS9GTGZMMXVFQ3o5bEYxcmlaWDAxdFAwelhrZG5aaXg1QVVlY3Y1ZWJXS3FGbldiUjBONE9VN0FhYXNjQXRYUUZOeExTakNOMkdDbWZCWXUrYjUyWTc3T3NxNjZHQ044eTIzeHZSUEozcHV0RThwRnVxbjlicWhCbEt3SFRTK1I3WDNtS0l3ZW41dUtmejdwVnI4dk44RnZxcUNmTm9hdTlpNGUvUGFyeXNsaXQwRjdrM3BOU1oyM0Evb3ZPTTZjODM5VnQ3cnkvQjhCdHdCb0tXSS9hTVplNkJXT0hxbCtvRk5YbGV5TzV0eTdSdVI2dlk3R1F2RTRiSkVYK0xUV1BadDBZRW0vU2MyZWM4a3hDOHkrbDVxR3p2NG5rbnhxT3BQMU12LzE0Wnc3a0lQWlRTZDRYVFVZR0JlcCszNURISWRjL0lKdGdnMkRjSnVzVlh0MmNzRU1RdWxUaHBpL3lveEdmWmk1NUlFbVg2ZjhGWjF0MXpQS1lpaHgrWkZ6ckVZbHo2WFJ2d1J3TU56cjY1aEFiYUoyQldvVjRGZTgyTlB1cHNiMk05aGR6M2xYRTZITHBXMTMyejA2STVCamJkWTVTOWkwR2xNR3VScGE5ZnZFS0RsZWNCU3VCdG9JY2FwMjUyWngvL254c1Rmb2dyQkx6cEZVNWx1VUkzNHJwazYvWWZ4S2cwOEVjUzlTUEE3VWwrVmc3SDBCaFAzcFF2ZlNjOFEzNm1TSG0wdlp2VHRzTE92Tk9lTUp4UHB2SEtQSERZOVFkZG5RVEMvOFhhd0RzZlBFcmpBZGZWM3RTZWMrZjJzOWpzZEZoZnhUaWU3SWxmK21abmpicmY1c21xUDhPcDIrclBINVkzdkZmQXVVTk5ZcUtxUXZ0djRERXRvZWo0eG5xbTQ3cVlxTE5nSHVJMzdaTnlHTG1ldWtNTU0zNTZKcEVYa3h5NVR2TDdQRjRyTkRaam4vVmJVUGRoTmhGKzhPRDlRL2Q0bFk2clVzUnRNSzVKMVdkcXpMaXIxbkNHVzY2VUJ4cnI1L2Q0cjlsV1FaL1ZpNVBRay9FN2w5VXZPRjlEdzVyRHZlR0xmVGhpc2VpWmQ1WnpHRnU0NWE1bCtVTW43MVhtL0dqb255aDZab1JnMDVIKy9FZDVuLzJ1YnZKWW9SekxBZmF5clA4cDd1dmRmQ3Z5dGlOdTJUU0dXUGV0a1Jwb3Mxa2d3ZDB2YytFWUI4Z2gyTmZYMEM5Y1FvNjRMWHZHUk9xbWhWdjJEK1RiOFNEbFduSVo1N3pEdmJxcmFKNWpwdDV6U2lGM3ltdFg3R3htendsYWhZTlpBODZwZEN6eEVlenhEVGk1TzNOam1ucm1mUGg1RytISFB4RExhT29xdHVUeWhzdjVROGtycnZBSFZURjk1d3gvSVdKeHNlOGtVVHB0TW1lQUl3MWFLdHhURE0xenZuTVpGODAxSklITDBXYTlUSDYrN1dYSEMvWmkxb2RnV25wSmtBSjJrZW5heUk5N1E2K3ZXL1UxYnRGcmE0WjdsYWxOM3FiemR0dTZ2czk2MWpQa3FUUm5XdHdTTTA1VGQ0TmJDSEJCRlJ4aG9mK2c0QnhyUnVNK2t2ZDRaR052d0k1TUlHZldJYmVYT0hQZnZSc2Y5RHlnenpYd2MxM3FUWDdHemhrZTl5NWUxekw2ais5amx6RTJqUzNUdlN2dkg0akU1dWdOTUpUc2IxZGpxRWI1WXFXZTJKYkpHUkprY2crRTFGaFBtK3RZTlBjOGJzYmpUU0pMOTZSNnhUZjU0WitNMmYydkw5Ri92NGo3ekxtbTlDd0l6VjQyZWc2K1BMeDEwNUpQdXRBVFRhSjA5QmI2aU5pdDRTeFlFb1hHUjNmMW9tOVFIN2hGanhNeFhQSG41VjRHY0NkSXhQd1g0SjJXOVJQN1JkMVhZUjVJK1R1R1BnblhQVmtqditpMzByVkM5MlNvLzFuNittVlNxbCtsYmNCeEZEd21WMFBlUTZIaFlEbUpITjhPZkduRm5ud013VVBsTDZGSmN3dlhUbG96OXNicmEvSjd4VS9pNEZ6Qm5kd2NXMWlqRmRMYVNXeTVtY3g2UElNSkxMNC9xZWhuSFdQdm9MQzVqMGlVa3JSY2w1WFdTV1hQSkhTQ2dBUERlbGZ1bHRlSkU2Z2psSDF4TENlTHdaZEYzMkdUdkw1TTlGYzY1NlBsVU03bm1XdGcxNTJudDNLVGtkZW1jZStyYk4zeUxLYTl1TVo1TFVPenN3NjlVUnZtek5JOXN0NmEyNUxuTUJwWm9DV3JHTHhyUVI5QTRHYldXQnNKN2RXYzkwYmY2OHVFYWZiRnFadngrdGVuY2xKRGYzU01QVGU3bVovWUk4ZW81WUwvajVpM3p5MmQ0QVhwMGZ5Ry80MWo0emZreFlObmxjN0pPTTgwKzB4OXFGb3NXU05zbWZ0QXp4dndQTFRpTjNFR0ZXdTEwUDc3d0JnMzJZTTN5SGZlc0hiN09ubjJYQ1UwTzR5N2I0NTJNQ1p6OVFmeUYrdlNtSUxPQWozbjR0VGRCcExuWXRtekljdzl6VWlhZS9Qek9JcjFpZGtlS0lPSC8xQlBoTSs1bTljRTI4OHJheUxVM0RhTkJibEhmTjY3RW52TW9DdW5wVi9zclJCTHBNelBiN3FNc2x3RFJYbGgvalhGV2lTNk5lMkNEbHZXNzVIZVo3NjcwcHkrZWI2NXhUVk85K1dFbjdXOC9wakhpSHVzSFZaQmE5R2d4bWVyVU85bjhkd3g5R0xROUdZNW9kaTNwNSszOXphT1c0cTVmMjllTU5PeG50NFM2ei9IcHJFV01Vdk90ODN4SFBHS3poMFdPd0JPTlBjUWc5Zy9KWEthWWt3ek5lbWJveVRRRXFZRklQWUZ4cE9SMGxCdFBrNU40dGNiL0tzazRrdkdxVE95c0padmRVTnZvZ2M0cGlSS2lmRDdnOTlDaFMvL091QmE5enlXcTJockk5UGRZN1BUcG44SExIV2hSUW42ZUV4YkNEU0w2UnhKU3Bna0dnK0lYTGtWY0U0Mnp2UjVYVjh3RUhoOXBtY011U0REWUNYZ0Z5bjRyd3dEeFhxUHpPL1dKckRXVTNWTnorbzc0bUdxV0p6ampiV0ZsSzV2ZHd2NnIza3ZrdVA1ZU4rSDg2TjIzSjhsQWYxaG1mMkE5Zm0xMEhOYjBCZjJvTWVVUmEyOG5yM0JMUnJyaitpYTNNV0FOUnFMUEdBWFNkUURwVFZsYTU5L1d2SkxRdUFwaWROSWFEb0J2eWJ3N1ZXa3lYalRGckdGMExjNjhiVE1lZmNjSS9pSm1CRVpmYkNyZXkzWEFEdkxUK0granc4bmNSUjR2VGZwZjRBWFI4WFhjemtzOXhpWlR3ZkR6a0c4RjhEY0FXMWlwaUh6NmYycVlnMS9wRzg3TVkwTTg3ajFmZTVINDF6b1dYQ3ZRTGIrcE1lT1lUcmJiTThwK1VTVTlic1lIcC9FMlVQenZxUU0zN3VDV1JsL1pON1pUcmVzU3lkOHBjdmF4ZjBTNzFXNjE1UGo5Zmhac0VYYXRETFhzTmRSOFhLOEtUeStIejRWQzhWeUpaYkhmV1J1UFJlKzNPSnY4MExmK1dTdkF4Mklkck81WlpJdDgyMXV2MkxMWFRBdEt6aERSVHl4L2Z4K0x1c1hmT2c5NWZwNzVJUXprK05HQ3R3TTR5UTFtVmQ1TFI3d3ZyNVQ0aG5yYndIa2xHeU5pNTRRdzlXMGQ3d0gyZUFkTnE5ZjNhU3g5OEV4dTZuZi8wRXNSVk44b1NTSDVRTjk0eHZ4aGh4blJNKzRqOHo1a3FaVnBZOXJ0NFljOXpObVBuejhqTWN0d0RzMG1mZDdwdlVtUENYWm5QLzBjOWx5ZGg5NUw2NzV0Y1FSTC9JT0hwZTk2MnN6Zm1BajdCWE5FNlg4RVQ3Y1UybU1qeUN5ZU5yOGZKTDh2RFEyNG0rRXAzZ0xmSHNEZll1YmNxMGlmdVRuVGhaN1UrZ0RBcTV0dVpnaGs2UzVSaTZyYlRDc3Y1eHY0L3RjczZ1dmNEcGF4NTRqT0ZubEhBN3EvVGsrU2lMR2FSb0hOc0ZlM1lDNU91V2lGSnJMWXltODhpN3U1anBXRXZqVmhoNUN6YjF3Sk90eXlpd3Njb2k3MUhxRVpsZWtBRSs2SVUrSTYxTDVvMTdnTzhsRkxqTGRSd3N1MGpZUytLSTY3Y0NTNXJuUWhnYWRTSC9CTmVzS1hTeXN3YnBoNTF2cXRxNXdqNitPdDF4TjRjL2dqalRGR3pmQWNqYjNmWVg3L294ck40amRKREYrQ3V0L2pPL25MU0IvQm4zY013K1pyaEo0WkYyckxYZmFaeGJmZzd4ak9KdE1IZUVEbHVOVlVackhmS0E3RGpyMnJPL1A5U2NGRDdmR0s4dENLNndkV0c4WmFqZHhFcVh0RlU1ajhadUU1cDlsUGtOazJUdlVzaE1NOVowUjFJMEcxNzB6cFRnRTV6bkw3Ujd5blNUMDlsWHVNdFA2WTMxaXhyWGxIcVFzM3VHZThGSTRHLzRzSlQ4aXB1L09hc0lPaVV5WHZnZncyMk44M1U0R09nNjFIdFVOODd3R2VMUHo4eWIzaVRvV3ZNOUNReXM0Z3pjYmZNNGVBL3pTR3pranZHNEpjMjhLV0ZWUkU1bEFQNC9FRm91TGNuNDk3L2VncFNQaHJWZnltczM3Q3c4emgzRklxM2lYb2pkMVJMNmo4TG9KckRNMGYvZ1VmS1ZzN2UwTXJxSlhHdmRqYkJwemJFNnJ0ZGw1d1JsaFBGbDloMmF5ZXU2aVJyV2ZSUzFYOEcxNUhWa3RjcGp1dyt6WjYyUm9vbThDZXRhbjdNeVV4U3cwcnNQUmRXaTZEemZPTlJ1bkRua3A1OWY1YzhiQXk0bzBvdVRlMW56L1krZUExUGpmaExWdkZIOXl2Y3BRMWlmK2pLNVZXTjB6aEViUHJzQTFNVDR2aTlNVHdaV1cxVkFuVVdzRTNQblBHWDhlbzMzN0dHLzRTazN4WkY0dy9ocmpYbndlMTZ4cG5lL0crclY4TFBoVDZ4dC9EZjVISk8yN1VGKzNLendVYU53NEUrY3gzei8zMEJ1RGZ4czM0U0tPb1I5UTBtejVuRFhHc0o2M25Vc0d3NG5tdFFBNHA1aVdJMnE1U1pRNkdZMTFQeWtPVVpDZjNMb3ZUdWwzUy90Q0hsdFc4UU0wTmkvOGFLUjdXV3dlYkpuWEVzUVVSZDBrOXduTTkwNm1MMksyU2VpRHo4OG5qYk5rVGZaVDg4TGEydVpHblBuMW40TjY0ZFBkc0U4Tk5BUStYTHMwM1JUUis3R0c5OVk3TXZKOFRzeDV6eWFYdGFDRWJsUUhQTVdSUDFveEQyOFdPMWQ4Y2F6aHRxeDNqa3hEQ2JoK1RxeVJCZUFwdk5FcnE2VldjU1cxbXJYZzhSNExyZnRqREhsYS9vNDQxc0JaY00rOElsZHRPYnNJK09UMkQzcXZBOURPdDR1L2czWTgxd1JtZWNRZWE2VmNOM1ZwTEoxZFArc2wrY2FOOUpOLzVsd1R1Sm40MkpBalY4dmRjZWh6MHZYYXFuRFlsN0ZuWk1peUlhK1BVN0xEWEpNS3RBRmd2aGdaVHRuM0Nnd1o4TWZCMzU2ZUk4SVBrWHVxWmdnMDh6dHAzNmpVTkZpZjFpanFHblZuelRSMUlTYms5ek1YbU94SlJiZEMxNmU5eFl6cCs5RGZaWngxM0JybmZmYTZuT2ZXZW1YK1RqT2VyNmJUeWxsYXFlbk1BZHZiQ253YjlJdnJucjBwVnVsbjVhdlIwbDFMOGxZYXg2Z1l1RjM3RzU4alh6dEQ1Q09DeTlnWHpkV1FiNjlpSy9jWUJHMU1tWEZvNmprM0FQd3NVaU50S2hjM1E1M3ZrOTVuRTZ6SEdTODJrWDhWL2FNTzNlZkZuTTh4Szl4M1N0UzBWakhvc2dYeXVMQ01ld3JtV3M2dy8yOHhyKzNMeGFTM1lEbitRVm9OelhEcERiRWFjdlgvV3pEc2piQVpaN2podVQ5ZXBXWlNxWTFkMUV5SjA4NDY5bFFTcWV1RC83eVc5Wi9jUkpiVGhuN21PNzkrQTNRaFlpM1pYZFlVL1hCdXNJck5BN2sxbHdwOVIrRCtrNzQxZXNNdFd6bjlYSW16QzJmODRHK1JpeHhJbkxycitzL0p6Y3NCalRYb3UvcWI5cnhDcjcyUGZhZHBIR25qcGE3U09CNSt6OHE5SDRSWEs0MER1TDRad3lmWk5DNHNZWDFxWXFoam9DVUVlejBwNyt4YjQ3S3BlVWp3Z3QxZk9iY3E0Z0h1U2N6T0dkWlA1bGhDWkxwcDRMdHJpWDFMNkJHdjRKMTE3OTJEWW1jaDg4aTdzZVlqN1VHcE13OEc3cGxYMmsvNXM4WEhrczhraS9XRkI5K1NKTmpiejU0WUhxVGd4Mm1qTitTcHlkTmtQME0wRHRjYzRRVUtucE1semttMXoyT3lPb3prZmErNS94L2RpMEVqZ09hUGZHL2pXbGJDUnczMjY4S3ZELzR0MS9WbjJyVnM3bi9TdmcxMXBodHJkNnhXV2NSaHpvNWhqa3FZd2NwNGZVNDhLZWNuY3pIUGdQVlk4WlhSRWdLY2FkaGp4TnlyNGg5WmZjS1ZuUStwTkU2d1dVeC9STDVzSGJ3MHB5UmpxenJQeHVyMTgzVW8rWGwxRmJWR3NySHFwbSs1MjBpVDB6TzhSWjlFcnYrZ3NKcC8vUmtOZmhoLzJ6TmFjL2MxbmpJM2NBTTNKTExLL21abERGZStUM0FzTHMrM2VJMHRtQlNhVjMzdW1TKyt3N2g1d0lGZUl3OHBYRCtkMTkwQlZ3YTlrNUkzYTVsVFdITTJsbndzSmtMZkg3NWI4aXJOODh4dno3MEY5MjZ0WWdMQUR4djZBc3lyUzJnM2hQNzR2eTVwelhDOHpoWmJDK24rVFVNdHFWd3ovUllkc1hHaDFTN0dOSW5MUGVIVTFVSi90T0pZT0theGMzZjlKVFpQbmlWMWk4NXFvWXZ2OHpxMG03cFpwRUZkVFBEZjAxeHpRVnAvcEhIT3dUQ1RQVVA1a0taYnorRDlxTEozSFY4dmpOZWNyeU9Kc2JqSkI2N3hHQW84MmkzWTY4S0hPU25PNjJKZm9Ua0EwODRveFlYMzF1cjVKTzI2dnVCZytxTWgzZGVlVys1TmMrUERYdFpTZkhxYkJKcWhjZ3g2b1RsamRuYmdXNW5HaEh0dm52T29sbDlQRW43VWZFNlJhRG02NG9sMXUwK3BMSmFiN1JYTzl6ck54RUhwYkJ0ZlA0ODJwZWU2Q3o0ODEzeHNpRDk5THJRaVlaenBPVWpmRFU0ZEVzRVpuZmY3R00vR0JFKzl0dWpCZkFvV1ZPaEhHelpCODF3Ym1PYkJPVjRuUE5rVGMvMFVmN1FQdkJHNWUrOURHcU56UXcxZFdzdS82WDRzWDYrVjFPNlh3K0Q4VmZ2czlIMlloNlNwVnNhVWFmQ1hmZk00bHFlSWtWNVNBN0Rac2Fkc1ErL3JMc3EvVS9FTnFudHZ3Z3R1SmVJc2Z0YS9ZazNkeDZ5R0FEenh3WDI4SFRQY2NwWHJjKy9jKytpb1ZkL1dncE1YdFhRU1pHMTIzYXM5dkdaWU9ZRWx1T1hjbE5OaDEvVkFHeFdjZnkzWjlVMDFlWm5vK1ZrbzlocWFkK0hsUW1oQkxRYmdNZXdla2QrZlBRbjlCUThsc1hkUW5pYjdXUXp4UTk3YmhoNHUxZ0w2SHRmSUg2NjU1OEwyeGV0c1FhZEIrQXhKNmJZWHRhMUJ0Nkw3a05IemxlWkdzV20wMmQ2TmRsRTZrcWkxNndRdjNZMlU5aERYczBJOUlsSFRVc1F6UDBuVVE4YXhaNit2NWJZMzFnaGVzVW5vV24xbU1ZdlREL3pSMjAxNWszWllJYSt0VERYM05VcGRaV0lheHpJT2NLb2srdUM1cjQ3bStodjlqVkp1WEl5VFRFelc2K3lSMTdhZHJ2NE5hM1NkalpTK3lUM0Z1dkd4YjlrSlRwMGR2aVVPazh4ckF2NnNOOFgya2pWaThUNHJPUUNMTjFhQnhqQWpjTTYzNG0zKy9GWkpqMGJvVHZoT205WEMwUXBpRk9hVHVZcm11b0sxRGNITEljM1Rra0Nid1RxTHZiYlFFbGdNaENhQXdDWXNaVFJTb0kvTU5OUXNad2NlY2hQdVYyNDV1MUJ6dDl6YjRFdmdnUjZibUlPQTgyT1lFbWQzWjkra1RlQW5RK1MxbDdFNSs5TC8xbGRIVWpWTGRZVVhCNExUV0FtL3ZjMkc0MC9CYXRKN3MvbXp6Qzc2dC83NWZPSmxsSGJVeUJyZW9uOW04ZS9Pc0VrMllhRkZEUE1FT1AwdGV4Zjd1dUJlaWYwYXNQZFN0ZEZ5VGNBOGtNQzN0MXdyU3dsTjhBU0V1Y3ozM0cyLzE1dWhsR3dEYno5N210TXhjRjVEay9FZlgrVEdtYnhZNHp2N3lLakpTNjgwMzE2bm1wd3VKOWsrbSs0V3RaeTM3L1BIdytmd0RlaTk4V2VaUDJxalIrbDZ3MVhmMDN2V2QvbDk3dEJ0R24wanJEbXNGOWNqUjRZamMwVWZLK21ieVU3d3lUajJ1WVhuK2h4NWlTUm1QOS92UUVPUnhra0Q1c0gzSEpwR0JyalJsTVkrUFZhTFo3dzdvWDJaeGFheFp2dTl2VUlhMmQ0MWJpazlyMVRjb2lVSnphUHVydE91a1VXZ2pCSnNIdWFCTi9yeG1lZnJzMEo2NC9Kdlpib1MrL2EyYitiZTM3d3VIaC9QeHh4Q3M3ZkNvVXRBQTlra0dYekdjQ2NUdXI5TzhyN2grMnV6ZWNYajNwN01QSEtuaTRXSW54T2FnOFpNTDVmWDE0VmVjaXptS01jQVRQOFNleFdkMjdIcFpqUm05T2NKRGlicUY5L2RKQVAvYlQ5NFhteWZNalYrZW4xYi9aNTE4SGlpaHZUdnc2N1NIcERPL3hsMzE3dnZyMS9UM3lkcS9EUWZmMDc5d1RNZUpod0gwZjhXL0dYOTlTTFRPRWFxODBiUFZhVE5QdEYvUUUraTFtZ2FXdll1OXVJM3dQMVl3MXdEaE9HS1hPN3Z6UHhJOGZ4MExnb08zZWdOc2JVR2ZPS1QySFhiN3htdmdRWTY2OGZZSkd0TTh3eVA0KzZ0K0ExbitoSjhERXhKelc0ZXQ4YldndnY2d1I3OENYVlplRWN0M0xJWHQ5WDdTOS9QdUZlRGFTeEsrdk5INU52SHZqbWk3MWhoWG1pakkvQ3hyZUdUckY1aFVPUVVZanlZTDNMT000am9YaldQMGs1THhHVmN3M3FGNXh6ako2ZERlK3ozNGxYOENSb3RrZW1TYURuOHpQbE8yTHVHZXNkcnZ0OURMbk95ZDF2NkRoVzE0QVV5T1djMnozdm8yV0dNSjlBenRabXVadEZITFowQnNFOEQvNExuWisyK2FiZGhqVXR6VG91NGdzZlFyNEgzUU1jOENUMWxGcHRmT1NlNTNlYjFtYy8yUUJ3amorYUEzRFBhR3RJNFpsSE12VFB2bDljVjVXT1IzQXVveHF2N1k1elVjaTM5UXpwK3Blc1V1QkxJaGQ3TnJRYmFXeWU1YlhCc29NZVh4SlpEb3BUdVFXMHN6bHAva3VDQjE5dTh2RDV1dnJ2Sy8zcGEvdjlYdjJmanorYm0wblV3RER5YllLdUJSbUJwL1FYZVlYekxPSDlNTS9BY0xyS3plRGFOT2ZJT3h6UHJJTWZ1TmVuVlZQZXFpcDd6dW04YTlNemtkWGgzYzdyR0dzNnA2anVjUHg1R3pYSDduNnFyZGk1bmpGTmpIWHFPNEVCOWFhb1hSMk5GME9RdWowbDFUakk5MzdTamhKSzZpOERoZVg0REx1c1Q0MnBzZmJWVDBsRnkvL0N6eGV3UGF6OTdBbjVHY2tUZUlSMHM5UjNxSFpJZ2RkZFJKcTlQYk04RGVtNS9RWk96MTVuOVBuL2NQNDJiMWFXYTZJZjk1THJVbnRYR1I4Qk51REgrVW9QMHNBcFVQWW5OQk9xUW9NK1ZmcTNFUDF6M1ZIQ1JaOGo4S3UzeEF6bTlOWnpSTWFCeEZ2MGVuanpNWEgvRXVJR2VVdFkydXBUTDZkT2VWQTAycjZuK0plcW9sWFBtNFcyZzdyZS9xeHQ5NEs1NDNrZisrR1B4K0dQZ3F1ZHl2bzAvZVZzOVpWLy9aVC8rVzlkZldVMzBwdmx0MDlqNnlMbWFITWNHZFZEWXkwVHRkY0R3NHZtNUZKdWRIOGg3V0VaeWZLZ2RCaXdaeEp0cjF0OFJ1bEk5MXZlYk14MSt6dDM4VlR2OXE5Vk9tV2VNalFuYkIyL0M3Tkg5Y2tHMlU3SGZGZm1POE8rbThkQXV6a1NNd3ZiYVlGS3FpMHJsbUlVdjRUam4xbmV5OTN1NW1vUzhaNDBuNHF3WS9nVnJZYk9kMzMzNGw2ZjBObDRxNG0yKy83bmx2WEt4OVZ2dFI2aVR6UmMvQnNldmkzL3ZPZXRtK0JhOVZzT2RQSmYxcjNoZHZjU0hLUFVBV0Y5cDBHWDZDMUtlZnY1d0ZscU9FbG5ETDRPc3M4VXRoMFJabTU3cngwSHFQZ1NldXNmbWRJdGI5dkx1K0dGV0wrb2p6MWdndjM5THJjU05ORGVibUc3Q3RBV01kYVI5blFXYWtVVXB5WGxkYkUrbnNRbmdvTmJRSzVuSitSU2Q5ckp6VEx6R01FSjl5eWFCTitZWVlJY01YRmF6NlBkS3ZXNytXVG12TXZCTGs4aUJZSjlTa0cvVDkvRHlaR3lDRjBQWlZOYmxSSTFmanIzMTZOWHUvR0hZQkhzZEJVMVVlR2RQay9GZE1ScXl2RTJhdzJETnVZOXY5Rm5zTDBxd1NSWnlIczFLMlN1d2lEVjhxQlBQR1llQTZmMndtSnJ4QWRoL2k3MmNIRVhjVWhjWHhkNkJmSjgvdnBYekszR2RwOGxqYWdNUDdaQU9VbEZmZnV6OFBubGM4bDd3OG1rQy8xMzVQci9uVmYzY0NsSjZicjZrMDdkSWM5ZG8zdWE5YTVrODYrUTltY1l4YXNXN0tIV09CVjVSWUQrZ3J6bWIrQ1BRREtuVnV1ZmFWWDMrUE5qckxCQjd6bVhwR3N1K2RmamE3eHB2Z1Q4VTkxK3VMYS80MzBVZVdkU3A5L0xQSmNaaWNKcXJjYzBUWHRNdDVyclFSSVo3MXUxSTY2eGwrRjBpeitiUEFldWgvMDNwOUx0eGNZMXVCSGwyZjVLVW56bmhlRGYydk5VY3ZCSlBTT1ROWC84QTdmWGlmU0xQemFKc3NhcGJ2NlVheEM3MG5OZXhacXl4YVNlQnRoRzRDQmdiMTB3eTNIS1hZWW5qbGZ0VDBXZVc3dWVLdFNQV0I1dGp2ejhyTTFzcHJtRm45SmtlazBwdEl1MnNrRG42Rm5pSGRaQWFyeUYvZC9WblRlWGRWbnBMVDVQRlV3MjNUdWlDZlRtTlZRZmN0MUdjV1lNQ3I4TDNtT0xjeU9lWkJPZmpKODlEaUlFblhwdXZENmdKMWVPeFMvc1duTW1MaEFTZVE2STVxeW1WL3k1eXZhZkp1M21hMXd5dWpVUFVjcGVnMVd1NkM0NTl2YmRPMTNQc3hVdm1xKzVNR0hhMjdQWE04TFpsalVyQkpjL3ZUZWhFbXoybXExN0ViN3ZjRDdQQUg1YjZNSXpMeC9TN0NvK3czQmVnWnR3TC9icmN5MHIwUDBIUEdxZGZaOGpzYkpqbUZpcHg0a2FpWG5sUEhodzc2ejRUbzFnK3ExbC9GclJ2WTFIVEV1LzI5WTMzblRnK3RxdXU4SnhqQkx1SjhFaGtPZ0RkeFRydmQzTE9JL080NjZRaUh1RGptT0FsZ1RwQ3Y5ZU14MTU0U093cjNvd2lUcUZqOThLOFo1bnZ0WVQrRXZMYUtwYmdMUXdtK2pQelVIVnNMSVVwbG9tQk9DN0hjdWZZcktzai9jSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L3NLNy9zSzcvc0s3L2tYd3JyK3duYit3bmIrd25iK3duYit3bmIrd25iK3duYit3blhmRGRncHRiTWUzTTl5eW0zb1plVnpYMjRpVzlvNnVlZVo3T1hxbGNhL3dRNDNBejQ3R0hXNFdwWjBzeWtyZVlYVTR0SW0rQ2YzUkVieFhTM3Erd3J2a0h2ckxUYzd2bitsZEljYm11ZVVxMkNUYnBqcTF0YnF2UWk5ZDZhaXhlVmlCTG12Wms4cmNrQmMvejIvYUVlVFhPWWFXZXhGV2ZZdkVQYlArMk9yNVdYbFlsejJreXo0MFVWYlR6N2ptRnczK0U0NGFNVjlRQld0Zlo1am0valhlKzlKakxlNVI1WE81NGJzWFd2VlQ3dEZVMGs0dTNsditIdHJDczJzYkxrYzc2QzNYcnd2UjcvK3YzQytQZXlXQWRpN3owSzZ0UVRSNEgyV2YyV2I0NzI3c2hSN3NreEJyOGhwTnhSYzNTdDAwOWtjSnRvYnJ2alZTQTIwR2ZMcit3aUdSZWRpOWVDckJ5L0VPK1VtQ2ZYMk5KaXI0SE5mblEvb2JibzBVN2xHdlllMmdZbTg2ZzV6RXBPZHhwNFc4OFh3d2ovNjVuc2RXNFFmY2NILzNoWmV1d09oR2xyMEwwZ1BCaFUvS0FtZk1DemhJRDd0QVc1ZTl0T3U4cnJtM05mTjBGRDcvL0xvQ293dmVNVkFMOGUxMnJzMC9mL2duajljdVNqZHJyQm1McG40R3J0YkpRdTJ3Q3p6bnBCYkt6bUM2aHpvYy80NUYzZzIrc0t0ZFVNTkZ1TlVyc0xnbnhxMElKbnFQNno5dmtOZFdvS1pGZjMvT3ROM3B1UjFsK2lMMFIwcm90V1g4VFZmWU01Ykl6Mk5EN3MzUkp0RmMzK09XclJUKzJlNG1BbzdHVk1vZnNYay9QYjhYcWI2YzNEdjlpRGR1MDVyVi9mQmJqYngvbS9jMG9MZjRTZGRtYzBhdVg5U2d0d1QrODdzb1ZaUDQyOXNzOU5xS1RNK3h1ditRYld5NlMrVDMvOUpqMzh4N2RpT0JMNWJ6Ui81TCt0Qkorb0c4UHpmVUpKTDZEVDFEUGxvaFA3N3MrOWNJSzZaUDh1dVY5QklFNXc2YnhqSHVNbjhPVEhNeDZJRWR5SW0zWENzQVhwVjdqRXc0ZXhhRHVlNkhwcnZ0V3lQbUdhcDE2RnplQXE3U1ozV1pTRXZvYjZyc2pCYytwOWZHWGFkeEFmZmVJeER6eHQzY2QyNlIrOTRCVnd4ODBPZklvL2RRZUhiRVptZkhNR25UUEFhaDUxU1V1dUIxQ3AraDhUbGc1S0dHa3ZINFpvWlNZNFV2K3BuS25oMzZJdlJpRXJXdXJ4WDVXTjBtNkxySGkvUTVFZ3NQdVh0Y1Q4S1BoM2xJQmJldkk4dmV4YjV6OFZ3NDF6ZW1ueS9sWjJVUEVlNXJ6ajV6cWRZZ3k5R1U4bkM1QWRQNTkrTmszdG16UmNKblZwNkRLZVhSc3NsN3NQdTcrQkExOTJSNVAwKytuYnRHYVY0L1QzcTl6ZkIxcXNFK3FNMkE1OE85am5tT1hWdGYvcDN1NVpQcGVEYldPblR2ZjQzemV4L1RIREdqOFRmV2xGbkVQV0h1NU5PVTF6THZ2bmIramh4VXM3MFRma3V4K1JXOHQ4VDV4ZkFzYlY2bjQvanMwbjNqMU5VNHJ1c2V1VjVqckZRekxFcVRmS2NKeHFsQlhQemhlRmlPVS9yZUF6RE9jTXZkUnhtTlk5UlZYcE5sNDA3WFdyVWZZbkg4VStHaFZ1ZkpLZUswTmZLTWpNN1BtR1A5SW0zS3JpbjIrYm11OTAyMHdxbXg3bmZmWnRnemxFQkxtQ2ZoY2tGejZvZnJQQWpKSEtreHhrVGZoRjY3TlA5Njk2djNOTUdHL016YWtBVDM4LzFjWW4xQUd0T1dlc1U1RnpNME8wZnVkMXppTE5ra05Na1dDVTVuWGI1WHdwRGlWai9uVCtiY1V1Yk5QOFBhZzZnUDdxS2xrMkRvSDNTeTBJdFgxL2tOTWx4UFJiYWZ2dWtiNEpkOHZmY25mejY5NisvZSs1ejZXM0k1NmZVbW9xYlhvL203RXZybzh2bksrNFkxdm9tZnRaZWM0b1NTZ2IrS2MxN0k1T0hId0ZYKzkvdDg4YStCZWc2cjl2WEw3MW5Rb1orcHcvQTI2VGMyNFdyK3pONWtFMjdtRFhwQTR4TmNCT2NMRmoyQXlIZHB2cHpIVk1BRDgvVTlOc2tyOXhvdDlSSGMxeEI4TFhOT2U0RWRueGUrbDFITFdXRVQ5R0ZlYVN3V1pYb3JOTC9Pa09aQ2ZGakgyN3VGaXluUERhendJWnU5NzQ5eEwrR2NrUFNVUEw3RC9abG9oMDNBd2laOTA4NXdLeGJ4UzFram9PZ0QxWElxODlodGpyVU9qVjB1djErTDhSenZ2UmRQT2I0SmV6UkhIZTF3MmdaUFpoRS9sVDJaR1ErSzlSNEN6MW1FK2R4a2NUdjl6TmpWN2I3RlBOWWhuMDdINzcyZFlYOEVMdWEyYnpodnlGL01naVdCY1lJOWVpeDdQclByMC9HaGVVSGdrUTNqSmRvRWRFRzRYc21uK0ZvRDc3VFBjRFRNY3h2NG9HTE9uSHVmQWZTekpURnlVR054RmxoN3VIZFBwOFJqbWtyMWF0N0hZTzBFTUhTbThWcjJ4eTMwVzZiaTNwZTF1SWdQY0NJcmVHd2lOQWxJL0dTc053VTNjbFhpU1M0K2k1UFNtQU5acko5MmdnMmFhK3Nrb3ZueTUvYlA3c041bk9zK2pZTnd5MVVrNzNVRk5YTHZzTTR4TjU1eXVrYTJjdndQNDJGYXJWSE9ocy9CL2ZtS1RYelBQNHhKL2t4T1k0NmpMT1BwL3ZDMTBocDJPMzh3ek4wSnpyZzBOd1JXT2ZSWDVPemZaZnB4M3g1bXcrN2k2VDRjeHA5YTkyakFXVHl6eHJpdW5lRFk0TlFsaU9tdWxlTUdPTXR3NnE2Z2JqRUhMQXJYRTRMdjFlUUlOc0ZtcDhYWDFyWnZnSVlXNSt5Z25lZy9uY1NWTkhiWnhkb0RPN2RMMmg1L1JqM3Q1L0JyL2hGMU9BbHU0Vm12ZitBNkJBVW1XL1FvNlB3UU5iZzF3ekFSa1Mrem11ODhQc3J3SFVVY05tQTFtRlpvRXNER2lob3Z6SDI2QnJRMnVVZGNScytEVWcwMkc5V2RCUTAxQXY4UitXMlY0OWN3MzZwaTJUbld2N3d2blhDa0dXY1VkTkdLT3RyVG44VU4vTFZYL2VsN2xScWwrNFp6N25adkM3WjNKVXBzNmNmdjg2ODdtcmNqZjdpbDUxNlV0Y21MYVd3aTgwQUdhU2REMmNOOWNBVmxYc05yUTR4amhST2hKOWdhN2ZybWlJNEx6UVZPK3lTUXV3MkVQdFQ3T2xGZFRIc3pqNUhoWFBTNmVzWW44aFB2aXN1NHdrZVV6QlBlcndzdDhBNHJaTEk2OE9XeitTZnhEd1hIcm51QlM4YTRnUlUrSXVjQlRWaE1FSzNZZjFlK0wvaUQxK2JaK3p5Qjh4V3Z4Lytmd3pkc3hIZnkzdkcvZUoyUmNaWDZ2c2g3aW51NzhQNnJmRENoWlo3dFo5RkpMc0Q2blZ6RDdHYzk1MmZ3Qzk5L0Y1N3BNbCtyT3Q3dnRFUnovbVdsTnY4Qkh1YjkrWVMzOFFWUDVuazFObHVmOE9QWGZUUHZuZk5hWjQ3eHFQSXJ4MjkxR3J1ZlBZL084UU92OGYrZUd2QlVSVzd5L3IybitWbTFPanMvQys0VENWbzJpUy9HdjgwNFp3VW5pbUdEQU52Z2o1VG9YZjFUMXhpdmNEZ3JmYllsNm1jc1h5ZFozM1NTMk95dCs5Wm9GeTNwTzlibkx4TiszczkxbTU2OU9CMnRZOWJMVWZIU0ppaDFNK1MxWDYrTlovR2JlN3FuN0NKdE9nczFkeDkzOVRSS094dUkweTJieENuWnhjQTVnUHN1OEZUV0tHRWNJMk9ESnZ1eVBnakhabzJGdGkzRDNHbnVGdmsyaTgzcXVIRzFPZDQxTGhwN0xvYVQ3UlZjUFlPUE04cy9RZHVVOVh2MzdEN05qbnExbHNmNUdvSHZKSU1yL1N2cG1ydm9RM21PSHRmNXZKM0J3VVdwQys5eXpMMDhZRXp5WjR6elBoZlhxVmpWNndhREo4UW04TWRmMkp5YmJtS1RTR1BSWmZMZzhoeG8zRmZweFFTbmJzYjJHWllEUkV1WDlFMlNuczY3ME95c1VjN3ZMSDJ2dmlZcTF1UldNditxNzgvUlhKT3VxK1pqUEVDK3JuQnNZeFo3MDRJWFdwckxzZStzUXgrUmsvM2wzdmZmcnNjaW5MdC9VdUZuaWJWcHQ0YnNtalR1MFRwWnpIRHpSdUJ4TEtlTUxqRG5SdWVZbTFhZmozZWI3VXRhTUFzbXhSNkx6TTVyelBpVmRlOUdtdXZTVEl1bkdVL2xIbHBqc0RjLzM0c2ZXTVFWNk1wY0hrejAxOUxlZE8xemNJWmR6bFBrK2l4UzliS1AxQ29zdE1PV3UwRlRWcis4T0MvTzZBWXdIcTc3RFp2R0NsZnJxMGZjc2hXbVRXaHNJTTg3ZzFQdUc3bzNiZzNYVnppVVhKY04xdGdDZVFmQ3psZUdaUy8zMXkrZFdiVjFNTW41OGJuamNDMzN2amd2TjMxcnRFZVYrdWVGNjNCY0F2cjJOb3N0V3hWblh0UnlkbEhLNHZIcXY3dnpLSFdQdU9WbU5IOHJ6akxBOUN1eFAvelN0emFkN3V4Ly91ZTMvL2NmLy9lM1paaSsvUGJmdjBVLzR2Vy9qdUhMY3ZOam0vN24vTzMvRS84Zmg5Rml1OXFFNjhYNlA3TXdKYi85eDI5eHVBbC8rKy9mQmhObDAwMk5mZWdpRWkxSDdDZzBqWDNvdVEreDZXNkJ0ckljYnNOamNoeWtaRGRvQllkdUNsU3pMLzNlU0tXUGdGMmJSRnBIamRJUmNVdzNEYjMyQ3NLbTJXcURmQ2NCV3pEWUpuUW1JMzVhcW1CVVU1cmlyNUhmMzlCamZKQkM2WGtlZTJRTlVIRDQ3ZEk5V3NGKzhOby9EbDRmbjNJYUkxZ0YwWkRjVnJFSEVFSTFzcHdrMGpiSHdYS1ZRUHF5ZERmMFd0MGxEQjFNU3liLzhmZ0ZvTjdsejh5RnBMT1l2cHlLT2RmRC9IZW0vSGNNK2p0ci9qeDBLM1VHMXorN0dkS3B5YSs3eDVhYkJkNitjZzhzNVhQM3NXa2N3OVpRVEtVM3VyU2ZLL2RGcCtJSzB0ZllmeFNmVytFMFZyRnBaSmZmQzcxZi9SaG9IVmhhWmRscENHVXM4YjVGRzFsNUJ4OEl2YmFDZlBzYjI0cUtkdk5nb3Y5dnBIVllldm50YlRaZzczc2JlQ01ZKzN3N1lNZnBsMzdQZUdWejVxMm03S2JNUU40QjJnS3pMLzF1bTlHTFVyWU5uYmx1OWQ4dmJEZG43cGRMWTdUM05KVXN3dFI4cm8xUC9sMzZmdmtTM3VicCtQdHJqMFJMdnZGOXB5cUpUWU9sRVdrUm9yczAxUFpIU3VDcCt6UHZhSG5tT2VnMStPL245NlVOUFdNZG1Va2kybGNSbCtZb2JWRzd5SFMzWTFlMzNkZlJNNWZrcUd6LzlWREdpK3RyRnZnTXRzdks4enFKVWtOaG9kblhHYXlYVEZjalJxbks2UFBpRm9Oa25Wb1pZcDQyOTAyeEhvYmJmczhoMkhRVmtNbWhxUjFkZDVuK0drQ3FlemlDVk41Sm1DQ2tmcmtkR1h3Zk1YcStXSThNYWphQjkwTFRCUHI3NGlnOWxuN25pRFdWOEZScUZuaElRWDYvSkVPQ1ZqZ2x4NUNHc3VXajFyb0c0ZEdUeUNTZW9IYStUNGxrU3crNlB1MFYxMkZTTldSYnRBbnlmUUxvZm56TVJjaXhZaVVqR0ErQ2w0NncraEJwc2pncXo0Yk5VODNOZ0Q2WjZVZWFRbU56ekNpdnFac3hLNUhSRG1udDFRdFFhTG5NakQ4c3dRaWh2SGFFTXNiU29lRnVna1VheHNzSzUzNFhJRUtXVFVKR3o0S3lSNkIxbGpnbFg0REt5dFArczJGUFQ5MUZLVTJuMmlrK3ZwWHR6SmVoUHk3T1VtMjB3NTZxNHBRb0w1UE9LOWJhZEczUFl6cEhsc01kZ3Zia2ZoZHBaRG53akN6UUVwbzZ2TWFXbTZGSko0bk14WWEvaTYyd3djVGUrTFVjT3J4N3RwcHdLOVRJOWx6NExRcy9ubWhBZCtDd2VQNGJvaFExcWN3RHVrZnlkTk0ycGlyQWtQbDlUOFc4RVhPRC9tMVAvODVLa09mS092b3pzODdJTFRsV09FV2Mva3hUUHBSaFRlRnp3dDBpUzkvUnMwdklDWEg2SFlSZTJDTjVtUlB4MGhvKy81dmZBcS9OWlZ1bXM5aG5leVk2MjZyU2JUeW5uMWNKN28yUzZJTEUwclBYb2FFMnZmZmQ5N24rRmx2T1BqcSs3UVphdklxNzdSL2ZyZUUyOUw3dUFxMnp3YjY3RFgybkRmTm9TVk5FVzQzTlRoWmxuUVh5RWNIZHpqSDBvazNnMjY4aGxMeEdTdXpiWktBWiszQ2kwdm1tQWUyT3htSlplNE82STlqN28weUZPQ2U2SENhZmI0V1p4ZGx6WnErNTN0NnlpbmlzSnUzcHNuMVZuOUt6WU5yU1NaQ1ZiVzV6bXlIWVgvb3N6bm4vcnExNjZDTnJUK21LTkEzNkdpU2ZXUmJ0NHh5RzM0UDVUc2NMVFFxNFl3UzAwdW5NOWRwdnlEUFdzWm0wODcyL0s2VGwrVGtqWkdsS1pWUmh3ZXR3V2hMZGl3TnR6YW43L0I3eTB0VmhGN1VnTlh5NklwRkYxeXpkZytoWjJtYVVsVTVhT2pmWFJacklhYkxlQTBqaVk3T3pSV0R2YVJObVRYZHlkaldGOEpzOFJueVZUcEhGWE5HREZvT01ReWxUQTBxRG1Cc3paSGF1bElxdjBxSTMvUjUvRDQ4WFc3NFRFWWRjdmdhVVhwNHUyK2h0VmxldS93Mm9HZnVMZjZmbjloVTZyREtidHNnMnVQejlIb3RWcGs4M3ArODg5cEplUnoxaHo1blRyaUgrZkc4OXZhZGp1UXEwV1FGdGJJMW55RSt1dk05SFJ0a3piTUxTYjA3VFpHT3dmV2VWd3Y0OWwvUmpVR0oyZjVmblRKVTJOZnIyK1BUcHRqcHk0d0JTYmE3WFBnWSthaUp6b2dQOVJIVzNrV1pvVUZZeUdaMEgxalovai9TTXhneWEveHI3ZHNaa3FhQzl4R2hFbDF1a3IrVnpGT0o0RFNnMWV5WjN3aTNJNWdCVG9Ebk5nczBObWtzZTFuMXJsTVRwUi9jV3ZvNi9OZDFiSG92MlNJLzBTbk5VeFA4UWl4WjdQYmM0THVRZW55NUR5TVErM1NheHhzNDBuT1lXN2kxbWpkNmhNVXdTYWk3UVRlbmNwdXVqTkM0WFpWWEtrQm52K0xqNTd2VTJpS2ovOWQxU0ZqVVFsU3RRR0gyT1BMU0xVdGVOekRnTHZBWXlJajErLzY2N1J5MDdRZXc4Wis4dGZ4ZDhuUEkyWXY3TTFmYm41VEx6T3FCNW4xWDhSdWpSbk54TjBDV0lrWlRObi80YStPN3hZam44VElzTlBzOHMraUdQaVZKb1BlVlVUMUgveVdWMWNsa1IrTTVFeEtlWDV2MTFhM1ZsTmhXeDB1V3pCZkozWkxuclMyMjZ3VVRQeC9ueStlYnNZcTI5akZKamNlVTZOZWVrMU55ak1XMGErdmJtc21UVys1eDNySFcyS0NVWkJ2Z29zNjFrY1krb0gwQjh2Y0xRRGpSU0psM0VyQ3FnQmpUUngwTEc2V043RU4wcmpYbmdqeHFzbWVJN3BmTXlRejZUN2tOZDFsSU9VcmhQQldlaTlpQzNMN3lrQnZGYk5INDdKSUhtTG54MXZSODhrMlRnb2ZqbG1IVHNtcmJKdGRZVjh0cUxTZHFaTjJoNUdEaDFuckJHYzd4OG5QSjlGcGt1amEzSmUvdEZXOFVnM1JuTjRQY3U3dzBydkJ3cDdId0JXNW9FYXAxcFZGZ3VlUXBZZ3BkaTl3UmJjZkxDV29DWDQwaTVQV1FaK29pNC9xUDAzSFUwb3RIOWt1VzBwL00yaDlLTGVkckZaZ2ZPVmtIN2lGcE9FaTJkSzNDK2lod1ovUi9JRzdBOGc5a0FzZjNvUTgrOXdrUmZYN05OZkQvdnlYWUtjM0thajN2ZW9tNjVXWlNDSkJyTS9kSVpzV0l5YWV6OTFGbG1pdjNYYmczWG5NckNwVzhMaVpEUU5EUWFuK0pNejdEV0VaU1hPVzQ1YngvYkN3NnJPSjFLejROblp1MzhBM2tBMlNxZmhiTm82VzR4cThNc1loLzJ6dks2QWVnUHdFOHVyNHMwOUE0a2g4YWxuVmJFNWJHNEJQQXlTbDN5c2VmbDhoWHl1ZDN2VVVxV0ljMDFUYklCV3JxUUh1TzAwRktzd09taEhib0dkbWpPNGloMjd0T1ltTlhJTDlzSlFjMlkyeVVXN3pYV0dLekpuWkllazlLMmM0alZOVnVWS24zMGZ2dHBsTG9KTW5RU3BTT0NsL0xuMzdUNnZTTHV0Smk4UnltbVpldEp3TGtuWEJZZ1l6SDVOY3J0U2N3THZ6RjhmdHhmakYzU1RvWTlRL2srcDN2eStEaTg4RG5zR1EraHA5STRCNjUzNFprM29kZGVZZC9kWEpaTHl1TUxxQk1qemMwdXZHTXQ5RmtQc3NIN0ZkODVFOC9tc1gxK2p2RzZlUkp6U1Vyb3dWNkdoTDJibDdYeDdJbDg2a1hLaHFtdWNFbzJzYWRjbGdXU2tsVFZqNkZwWkUxaXNrTDZoc254OGZsV090c09KT0N3SkF6N1VrY0ptUzFUSVJ1UW45R1hhVUNpZmdCeVlwckJ6cmEwazMxVXBoRE9SODlPSXMxdEtwM1F5K00xQWVtQVBoMVFUaGc5VHRTY3V1M2VkYmpnNTlnMy9DWHBabkwwaTBYcDNkNG9qM2tkcGpTWTZBbXZOVDQxbHRXOWdkcHhRdDhXY2RxcUROTm1VckFIa0dmaGtKMVgzb09qbndNY3dxREw2NGlNa3ZuODRyWFBRcjlPWU5wSlhsZjFIbVplRnNPMTdHdy9zeFZtNFEvL1h4MjFjVHBjK3UvdFZmajlMbXFmUy93T3EzK0wrbUJ1U3ovbmxoQWdCZGprdm45L1ZtWllPeXltSi85dXo0TloxVG9MOWxaR1RXRXc4QjAybldkdW9RWDNjNG1tUUsvMVZMV1RFczhOVVBYcXZ6MTJmcC9vdGRlbWNYdHNuZHRienVTM1BJNTFUZU1ZcWxYTEQ5NC8yQ0VhRDdjcU5veDByNFd6bWtNZGxjQWYvWGkvMTBoQWt2bDQwVGpwVHIyVS9IcWNGbW9ocncxWUFDNWh6T1FrUGRRK3lWK1lSQ1RFaXRCdkVwTEUzTVlVK3ZCejVNVUpuai9NeHVYenhuTDNkQjJLY3h0UDlCYklNSnRFNlZ0eEZ0TDFlamwrWnU4WmVsVVBINm5mS2dBZHRSclVOc0R5UmQzSFhYMGJlK3FjMFgwWXZacU9KejBuSVNmT0htWVRvSCsxQVY0WmdXVUVyM1dZSUE5MXBaNXVyREQwcE9YaWpZdnlDbkt4aElpVDVOOEJuLzlsK3hpc3FYdmVReXZWYVNIbUtzOEZCV3VkSDRPNWJ1Sld2NlpIeHViSkFLaUsraHZkVS9MMTFRSzRlNlZ1bTlmS3ZmRkhaYStGTFBGZEtLVnNuMnU3ayttNG9UeGllVTA2SzVBQlMyTTE5RWR2S0tkM3RNdDVzOWhuanF5M0ExaWsrOWpzbUhZN05odkhYZDBYVmtNbzlrV3dSaS9pYTVTU2RXR1A0YWlZV1NIemV2ZTBCcjQrMm1HR2ZlQVlHdGkzRnNoejFMS00zL1ZZVGpKdWI1RFA4SHRMY09wQW5OSFVIbXVzR1Z2RTVHWklsVXJ3UU5jRngxaVI5S1RmcmJDZURwT0NxWUcxYjNGV3JORkFZeGdnN0xrSnpyRWRuVzJOM0tFOEhjRWNKZkdWK210Tm43bGMwMitGMXFKU240dzE0eWg2TlhlUTRzN3IvM1dTM1hVMWZORVBjSDM5YW8xZWZNNHhPeTJjWHEzNXkvYStHNjVyNkNVMjNKZFkvN0ZpeWNaZzcySWQ1L1h6c3V4VTNudXBzelVVRm55WnZvL1Q0YTZ5UjFqNkxtbzVTenJ2QjFwN0J6U0xmN0RWSHZJVEJYbnQ0M1VhK29VNmR2bTdKNVRHcWRrNXhtYWNJWGZrUEhkMThtSTVCSE5jTXNPaVhLdGR2cy9ILzlGamtIWXk1SkVsYmlnSDRZanZ6VStvYjZheHhTM25EYkNvSi9YU3Z1WHNNTGNxcTluRGN5enNuV1E4YzJ6VXZXVXBKL1IzTGVmdFJlemhwc3ZxU3U5NlNpVjdzVXh2SWFqVEpDVHdEZ3JkOTh0NVJaREhuelpCbXJFVnRGcEdwMlh5RnRCYk1VR0tnNzhyaUMyNHBIM1FSSXFjVzhaQVg0ZkdldmQ2NXl2MDdUNHg1dWs4YWppR05sNk9GS0RFK3lWTVYyNW5hU3VsZWpXTlkwdlVwNUwwM0xoT2h2WWhydzJlNEE1YURGOXMvRURldzdiZjY2eVpMV3VPaHl0NlFuVlNVL0xVdURYeWtQTGNjcFdHNzJvb3ZzYzVLWGt0dFV6ZEF1cS9OeTduL2xVdXllWGYyeUdCUVRHVEhUYkhGZHZKS0hVWG9UL2NCWnJ4R3ByVGU4Z2xOWkVsK3BsU1EwQ1JiVG8yVE1iN0RQMDJINWVZeGhXQWl3SXNqNlVUZERkWlg1REEwZXFzeGM1WS9ZanZzWFZuMlNxTmQxbU9SR042VVpzcjIwUVYzNGswc2cyMHU4azU1M2szNmdHK3UvR3pNSXlVdTNDWTFIU2UrMVgzalh6dE04NUMzbXZnUGN1NldDR3ZLd0QxdUR5MnhmMXpQTk9kOW91aWIzUTlEaWhSOHNrMmxxemxBK2ZMaTBsMGVWeU9rSnQ0N2RlbStlUlVBMHdTblNQY1dqS3ZWK1huSW92NWFNNlhuM2trVHFFV2w5YnRIOHlDalZ1c1FqNFdaMWhyTHdkei9mZlQ4NWZPNFRnRm05dTYvUEt6M3FNUzF0a3psbW9Da0w5UFZQak9mU3pRNk4rTnRaTWFLOHpvMWczWDE3dnZNMHM0RGVRenRsSExBUmt3dXU4eFdmbERFclhHZEU5WkJjek9tTlVMYXM1cXhLOC8rTlBlRXlKUlN0TFF1K1VkVmI0cjhPbG5Za2YyYmtDV1NHTXloL3c5MWREdkMzd3VzMjRGWHMzcUpJYTZ1aCtYZXZGUTV4bjR3Rkg3bWRaNForUlkrUGQ0VGIvY1l5L1I0TGxOZU5uZU1KZVJySDF2Y1VxT1BNOWhNWlBtWmxWcnU0ZWZKUnZIOXJuTGYxK2h5eGpPSy9OY1JuS3UyQThiNEhqeldEaWdzYjRHL0QzUlo5d2lIMndhWnlnbFdYUlJmcnRlSnVQaTd4YnpaYzY1bUdmci9YdzlFTTVQT1liQXUxdGNzMEtRbGt2bi9jSjd4ck5zRGhEWGRwcEx2ZWo1ZDd1NUpmUXk5b0JQZWl6NERDS0dTNUpjYWxXcnQ0c1YvT0RCSFdzbXdaSW82QWFiN0RIN1hqa25YTDJrMDFJc2gxYVlQVFBVMzJOUDNVZlpmaGFrYmxwWHA3eGJIZjg5dnVtNk5WYWptS0ZKUGY4Q0x0MXJMMEtQOWF6S01UNjNiZ1UrRE1oQ1Z2cWozSDZDNlJMVVN0dmc5R3ZwYkJ2dFl1K3c2SnNxQ1lvekN1d3c3eWt6RkdpR0d0VmFUMXp1SDQ3Wjk4VVozUzVqOUhrOHJ3VGVobHkzNEpLcjd6TjdyZHlpcDliV2VRbzhmRWZGZGVlYWRKMmZjYjl3Szk1eW5rVDlQVWpHYTQwa3ZYTHRrTWZHR0txaTVnR3h3TmhkalBKMVg4Wlk1ZWRBbnVmdGErZnZYZXYrVFN6c0cxcUV5TmVlNzJSYmJsWjBZeHF2dGMvdUEvU3JZLzl2STlVbDF4YzR1NVpNdXIrSFhydzlyVlVGSHAzYllCbHhtaytBSFhpWVNjVFpKWnk5YlB4UVh4ZWl6NUhYNGh2UHdXdnltMy8vUGtHQngrSm4xakdtT1pKSnRpaDdrTFNtdWNibGtPMFhOTFVTaFhwQmdrSFBveTVmL1BQNkJuMDJSc0orb2pxdTFSaGg5cXdkRnNqdjUzK1BNdjB0Z0pwd3UwbnNJNU03eVBVUHp1WlVCNEtXenUreFgzQ2dPWCsreW9Yd1J3UjF5N1pyMTNueDVmV0hBV3NHT0U3QVRWVWs5Wm0xNW5HZ2paSkFTOGkvenpsNmpmOVR5d002SjE5YTZROXlhWDBGdC9UOVpRemFiWEYyQkxMK2lLRG1lZW9FZWVvdXpuSC9sYjRJYURid1ozaWp6eENrTHQwN00vR2QrakVmclhDZERYN1RjOFk2NlNFODMvRE0xUjVHTFo4YzhMamk3SzIzM2RzSm50VGQraEFONDUxNnpzeHRkZlJHR0RmUUtzdDdDNDNYMWVmMkpYS2U1U3Z3TXpQZVkyN1pPNXhHSCtzeGYzYXRnZW1WZmZtenBaOVpMZnhnQmg1WjN5aDVQWTFTa3VBZVNrTHZRRkRQNE5MSVBPN0tlY0VrNVZMZFhFZUE5VGpxeDdlb3cwdjFLMjZxdXpjODF4cjBMUzdWNEVNUHJlQjlkL000ZVB0dXZ6S05ZOHl0ZHdGbk1ORVZlTmNTRm9LblhPWVE4dlVUM3VaZjRUMHVwZmEzKy9ZeDZ0K2YwTVRLcnlrdzZDd1BLYVNBNzdiZlMvUXptRTNKaVM3bm1YcFM2RjJWZDc3ZXYvdXJ5RHVYOGFYeU9nY1ZEbUJZc21NS3ZQZ2RIMWQ4N2gxLzRUSStnT24vZE85bmorQVUrRW9YTkUwbjFSN01hUzArbU9oejNIS3J0YmdyUFhaWjNtVy9xMitRWnh4ajM0WTkvUHVmdmplQTlQUHF4cGdqaTFQeXl1TjU2TEVnVm5Pa09hYlFIOW82VFBQdGp2ZnNIcEhuTUQ1RWMxbCtOOUxjUmQ2SDhkcXYySElYQmQrWmJKSHBQaUIvdU82YnRocHp6UzQrUDdoOWQxeHZ3OHc1VndQUGVHUG44bUdIR0hjUk9Md0NzeXFOKy8zME9Fbkl2RXR3VTg3akJDcmZMM0dad1BLcXRDY2NtUTRtMkxaeHZZcnBXc0x1SUFYdDZZbitBek45aHhyTHRhWjhGRmwrVjU0ek1MdWxxL2cwc0RSS29wYWJRUXp5ZU9XOEtkYmh0VE5GTGMzZHA3cHh2OGpqYlZEai9VaHRGNW1kRnVnU2VlNHo4a1k3bkRxWGUvU1NlZ3BTYzlwMHN5anRaTjluSDlEKzhaUDlWYXVITTlvL0w1YStZcG9BbGI2TzdWakQ5MWc5YTNpT3o1ZnJMdis5N1Fybys4bHRaNjVwVVVqbTAzSjVkTWsrVEhiTWNoM3ovRytlZlU2bjV4aWJVQjhGV3duR3o5VXpyTVhRWjYvUlpSRXg3akgyRHNyZ0EzT1NhNjgyNXBWT3VXWnJFYWZwYjB5UHE1TVcrdDZjWCtzUFo4REh0UmIxbUFNMnY5UFF0NDlDNnhxbm94VytyTjBsbzVHMng2WWhyOFZwNk92QU85Vk5MZVd5VFBPSzZjMXlMTnZMWkE5NkdsaHJyNFdWV0IwM3VxNEhKQnYvaWV2Y3h0OHJuajlJbVRaN29IWEF0ald1OUdkeVhhMktOdTUxN0s0OGRraU8wM3RUMzFFZVEvUUpITi9hR0VSWUN0WEZzczJmZXk0Vnk1N0hsTlhGV3hWdExHUzVHMlpsempYSGF2dEY5OE1VTmErZk5vdkpHbU9MenI3UDB2ZXJmWXB0WC9BMHU4QW5xT3d6MS9WankvZkhlblY5czcwcjRmWmZjY3RkSTVZYjVuVWttZHBwMDk1SHJRNm9ESDZ4eHpqSVF2dm9aYUlubC9oSDlYRzlGTlpJU2crMGlrMENyNFZGN0IySXpMVmxNVWV5ZXFIdmNGSnNudHg3MzdpZ1pTOVpENW1jNEZjTTlDM2ZKMHA1YWVrOHlUWDVaUGJLZTJPUW11QmRtdldmYitpaDNnbjMwai9CQ2QwMGxoL0FKTW1NSStNK2xIbm85ZWVmZEorNzhad3Zud2xHRnFWR3UvN3pkK2gzTjhFb25kMDdRWE42aFFTdW8rQ2xsZmhhSnhpU09kTjNrWHFIRlh5Z2ZId2kxVU9tNHlud1JMZWNHOWUwa3Y0cG1LVUNVODk1V3d5elErZnpKNXpoOWRpbDVtZkpLVWF1ZnUzK2FSZ21ocmZLZlQxTzllekxPaVlmNHMzZDlCNmxzVXpuOFRGdUd2YzZhdHpOOS9FV2NCNnFHQm1WY2F4eXJsQSt6MlhtS2N1SldWMGJySUs3Ky9KWm5TSFBXVVZaNXpYd1JtOHk3K2VmdU5kamsyaTN4Y2lBaXpyRFBaNVc5d2VHSnp2R1ptY2ZTZlRhYjlnamN0elJMZk53S2pCU1o2eW1RZXRVYUxtQzVxZE5rUGRRNEtwazhpQkpyTk5OejkyQWMvM25ZSjVLZXRLQ2w4NXp2dW9aVW1DM3VEL1k5dDY0UVhuczB3MzlsS1k5cUVZWXFMUGo5cHp6dWljNitGVkV5K0c3dWpzZEs1cGJGMW9Bcm9hOEI1bWNvbGpMZCtkbzM5YmphNG94aytKc2Z3QVQxVGp2YXNqaC9sT3dVV3lkQ0cyNGxHRzR4dHNtNjBXVzAzMFQ5cmVNYzdxbGJ2clpITzg3WXFWKzNyeVV4VXlkdHo0LzRYTlBjcjJMdVo3d2VpSHBtNkJmcjVSKzY2TGY1OWw4NzhNYzhKdXdzaEo5NzNwT3VBeUdpdlhGcGJuOFZ6amlQRDlyMlNTb3JiT2Y2YU9KNzUzVVZyakhDT2NrbDdXRzNBZW1LOW5leGRsMURvcFVQYXNSTmtZK1h2NXcvYXJ3RTI2cWVaajdFSi9UUFJSWSt1akVhNjNJZDl4dExWYUo5ZEVYVFArVTE2c0wzV2lCSlJlNHhUTEhJME5lRzNndlRFZjVuejErQWwvcDNxaHo0Wmp1SHB1ZE52S2MwcDZYOTZJS1BLam91VWxwQ3hlZXRMeFdRN0N2S3k5bmNxa3dYM041N2V3K3VoZE1CMjRNOTlsUUkyZ2l2amU1dGwrQUxpeDlQNjBvSlVwc3V0dnlYSzNsZlo1NEV1YnhpVWYvMnoyR1h1NHpkZXAxK0kvV09hTngzVVNxVm5tdTltSWM0MTVSUjd5UTgrWDZJQVZ2VHB5OVJwMVdNT2ZXQWY5dWZlSUp5T3NDK2U5dit6M0M1NG03aVN5bkRmRnJyOUpudTVNZWRac2d6Mm1xUi8wZGVlNmlkQ2EyaW5tdHJxTFdDTFFkKzRhN3hhWjdMSHk0eEZxdTB3V3E3dFY5RTJMN0k4UGdNUC9UUUVzU25NYk1MOHBydDJNenFkV1QvSnZQYjhEWTBIaS82ZHllcHU0cmJ0RTRjMUhXdVBxcCtxbnlHR21PT2ZEVTVCcG04Qi9lRjd4WEhibUtjeTl4WStFY2JvMVc5Tng0bVpSaUlDa2NBK2hwU3VUQWNuckZ0K1M5VFhVSzdxRmZMRER6TkplSXJlRnROU3B2bERHUDlRcE9kQk1DdnFhOTdCdjU5U3NZVVZtOU9iNStNdVNCSDhpLzZ4ajlDSDE5VCtQU3dEdW95TDl0ckVLTlFIM2VUWTExRExpZHlwanRBOTk1aXpMUTNRUmNmeXcreDJJQ3FmMkk4VjNmOVg2UGJJNDRLNVFpQWpoVTg5QWU1SmhTeURsSlpBSkhaY2RyTlRLLzk0b3RPby9jN044VWI2RkdtcHRGS3ZQa3ZySGU2SjVjbzF3elkvUEFIMEh0bVduNDIydXNqWDZJWHJVVXpwQnhFZ1VQS3NmbXhsNzdpUHlpTDMyaURjZjdNVEw2REQrelBzbld4QzNuMkkzcmptbDA3ZVg2eUNmcnJsd0xvTzk2emVzTzM3Q21idWg0UnBtZVJKYStmb0g0M2QwSUg2SW1kYnZyM3VmLzVMMVp2bDZYMXdtYTFwZU0zQS82ZE42UUYzcS9Kdk9hTFh1RlF1K3RWR3Vxd3lrTEhSSFFkL0NaTjNCTjNlSHZYU3V5N0Yzc08wMDF4Q2U0NWVZNFdoYkRkTlRZNUJ4TDc2SElmVm1jczhweENYa3VVdE1iYjRoYkQ3UVJpVm8zeFFLMTNnemMrKzJWemp2dTA5UUt6YTh6N0JsdDRDeFc4MzA2YnR1WGlYNE12WGlMdlBFR05ERG91VEYvZkl1cmZyU3JnVGkzY3Y5ZTBIR2crOThFYXdjU1pmc1pidlVoRHdiYzhGeTNZVytrNzFScUgreHNRdkJpby90ZFVSZWs0dzU2bElEZldZQVdIVW83V1oxR2VtTnNyMGFXT0hVWEU0ays3R0RDbjNrdmc3M1YxU0E5MU9JOUdzY3Y1bWdkZXU3MnhoeEFjaTdsdjFIbTJzUFpFM29qZmw3Rng3N1phZUc1L29wTlF2Q1N4b3c1WG1pRjZCaVlSSG1aZ0YrYkZub09pZVlQNEhjY1FvMjc4d041YmNBYUJLQnBSSlMrNVc1NWJZV2c3cDdITUlWbm9SeFA0aXVmeStCLyt5WHdwdHUrd1h6OXNMWWhlTW42OEMrcFFleldjQlpvaHhXOVBsMy95RWYwZXd0OFo1d3A5b3lIWnhvdnQ1eTM3L1BIYlBRY3lNUzFtOUJyRDVIWFhzYm03TExQOEFkajRTYWV0WDhxQnJaRnp3SDlOcHd5L3k0OWs3Rkg4cm80bXlkMEhzY1paanBqd3NkOW5lc0dTR0dLS2hpNU5mS01EQVArNHl1YzFaRTJaWFBaWUh2YVlLN3JvTGViR3V0Kzk0Mk9nUkpvQ2VQS0xCZFM0NHo4UkxsekhyVUovS1EwMy9ycVNBcFBwSzd3NGtCd0dpdmh0N2ZaY1B3cDhTSzlONXMveTZ3Si91Y241M2dickRua3BycVoxMW53ZU1XT3RNNDY4QjNRbklLemRhSy80ZFpJeWJVOE0zMFhhdyt6SUhYZlFzbSt2ZGp2SW5yZXpkVVZuck56dS9BVFJ6Uy9UL29XamFWbk14NGJFZUJMTEowRWQyRy81OWd4Q1R5UjExYXhCSTV4TUNrOXJ4eS9CcnozMGVPOXo5WE9DcG1qYjRBaGh2N0taNTZ2SGR2cFZYNXJGbHR1Qm5qd2FwOXhHV1g2NzVIcGJpZlQ4V3lzZGJZNGRWOGh0bXFOVk9UM3QvMGVlTkN5UEdMQ01iVHNNKzUwc2ZnQy9wS21vWVRkczllR2VjVnJPNG5NUEhKZDJ4Wjg1R0NpYndQZkFkeHA0T3Q3YkpKWGpyOWVpamthZ2Y2eVN2NFNleFdkMjVaRG9wVG1hZzl2bnRiYnZCQVZCeFAxeTdDcnRBZno5Y2FmdkgxNWV2NjY4NVRleGt0N201Zlh4ODMzU2Z1UFB4YVBQd2JIdDMvWnJ3cjl6T0pUTU1lbW1yejBlTjQ5ZjJ5Q3dmdkpOVTQ5aVZxamFVaHpNeTkrdTJXL2s5R1M3WGYxY2VDUGpxNlowUE41R1hiMU5hdE51aHJ5N1RiWFZJS2VhSlN5ZFFDNVhYVXVpaHp2Rlh6Y1cwUE9LNnJHcnZSTTVqbmFEUGk3NXA3bTk2OFF0L0o4Q21tdUFtZTAxTG5JNDFiZmFYTU1MZXpCbjRBN0J2MndXT3RrNkxhY1lGejYvZ3liN0JtUnFhN29Xa0ZGL2dmKzF6U0hCaHhlSzk1RnFYT1V3djJubmF5VXQrVGpJWEFFS08yc3NkbHBBYTk4YWUvaUZvL0xyTkVLYVE4MFB4WCthVEp6Sm9reTNRcjlzVHhtV1VxM0YrWTlRYjU5L016NWpqeDQxeHVhOHdiRmZrOXptZE85ZTQ4MTV6aGdQQ0lhZTY1eTdoYkxlK2huOUdsdk1ZdEFMOG5OS3J5TjRqcHNuelk3aXloaitkbkxSSisvK0hTTkQ2VTVTRVZjd1dMb1FETzJkTXdEajJ6NmxyUHJtemJoZFFlWVQzYytEOTczblUyWDVuSkg1QjFJQUhVNGZZZUt1WGZ1L1NiZzhTa2ZpNVM1VjF1cGQ5U2tEMzNDMjQ1cThVQjEyTGZTZFNiNkFua29pYjBENUVMdjU5YUQ5TytjNUxiYWNDLzMzdGkrNVNnMEwvdysxMS9nTEtabnJhdThlWm1hRFB5My9lQ1p4RTlrVS96LzU2OVM1KzV0T1liUU91a3NuazFqanJ5RFhPMjcwSTlnNnk4MTF0TmJ4dm5HL1AyS1Bza085UTVKa0xycktIdS9EZ3B2aC9LOGVHaHlyMzdvTzI4WVBEU0pBcnhGYzUvejZ2RGtkSTAxbTFNbjczQTJsS3FaTk5HaCt2aDMzdVdNUGtvdzgzeVg1RlRuV2wxQ1A0ampZOHBqc3EvTVNacUQwZk1xTm1keTc4T3lWUXhuWEpKRVdVTG5RVG9nblQrWUg4MW9IM2dqNHF0ZlYzM3I4TFhmVGQ0Q2YvZ1dhZTRhemR2MGZCa0duazJ3TlZ4SnI3dHVrSEk5dzdQWDZYOTdtQTI3aTRaMXFXSDJWNjFMUlpZN3A3SG1sT1pZTjhaZnNXZXZRMjgwNXIzRkxmSm9QdDdlVmVJZmRuWnZrVWM0Wjl2WlFkMXBMSm4zbUFudzVTRE9vdC96bEczZkVMMEJkOFB6ZjNZT1hNamx4cTV1Uy9HUjg1cnFYNktPV2psbm5ycWRhUERhd2VPSkdvcTh6MisxSDU4eU5UNmI4N25LL3o1TjFydmZzL0cvZGYyVjEwUnY0alN5UGxHSmZ5SjZPN0NYaWRyckhyeVJDKzg1WnhkcTd0WnVEYVU0UHZRM1JMdzVZSDYwd21zaWdSNlkzNS9oMUNXUTQ4anAyL3lxbmY3YzJpbjBJeWRlbSsyRHQyaFNHWFMvYk51WWlQMnV5SGNpdGovUGFEeUVXNUdJVWZoZTJ5dlhSV1hHTzlldkwvVmQ2ZjU1dXBkdkFtOUQrSDZibnhWL3hWcllRTjF2ZjFjMytzQmRpWGliNzM5cVphOGNrTTcvR1hlaFRyWjZ5cjcreTM3OHQ1NnprTXRPVERkQnBwdmRoRFB5UnlSYUpDU0EvcWllWUd1MDY1dWpKRnJhSzFUU3QrYTZ0Y3hQa3ZVRnBHb2h3UHVyOUcwRmhtK1U0RlR3am93Rjl5OVgwRVFGak5sZ3JuOHIrcnI4czNMOGV1Qyt5c1Q3ZEUzR3BwdlI5K0RQRSt4WlNUeHd5M053c2ZIOTlXSHdMY2orOEEvTUE4V2NidUNkelJlTHUrTEY1UFRaZWJ6ZXVhNi9KYW14ZnVGODFnTHZBRHB3b0t0MGZRL1k5RTJWUksxUmdqVDZuT0pjVmRWSThITktlSHZBYTZhSE52L3ZNbDVFQ3RjUUxkMDFYUnRQNVZ3aUZkZFp6T3g1TU9NeHY4Qzd6SDUvVm1hMnl1N0x6aGJ3MzVYdkw5bmZudXJQdnRTZU00M0JKMnRFc0Jsc2VVd2lrMU9jdkNlb1g3ZHd5MTR3anhkRERRdWNBL1R3K2oxeXhOb2hpYzA2L3h3OWk3MER4SHpzZmFnN1pFN1pjeXZGTmV4TS8vcEg5ekVKVGVPWTMzK3Bqdm8wWVg4WE9WT3BKaXYvWFBtWTdrL3pFcUY5UnBnL2k1anJnZy9NN25uaWozYllOQlRrMWVsVjg1eVNQd2VzaDhsajUvZko0N0owalNYTEtYdHY1V2NPdk5FcjhrZjhlZlZLdmxrOU8rdjM4RCtzL2F6NlBsMFNMWWVyNjNPcG1tOWpqU3dDWlpSZzh3QmNraHdEUU1kR2RkNml0S01pYlZid2p6bVdpajJ6Zk85U3JCMytyR3lPZlZNNi9XNWM2dmRHOEV6OVNTVVAzNFdlOHpyV2pEVm1XaExzM2RYM2hpcnZ0dHBIV2F4cU9OUWJvVTlNNTNVbExzdjJERGVSbjFuN0hKdkI5NWdDRDFUTXN5YzVIYkdmTnc4aDNsdVFMVjhmVVArb3oyM0sreFk5ayswK1BUdVIzMmYxazhxK0tQS2F4YnQ1V3VUSGw4YWgySk11NjIwcE5kcExVaDdtOU93L1h0SEpQc2ZuU2lJdDF4Y3dvcVVOdmVNb1AyczY0QVhGYzdnazB0WWNHODQxTXJvUE14ZndYSmZqN0twV05EbjJoYjVHZDEvMVZnYitnazJBdTJLNVcyUmUwVHFSaVFVS2ZIU1Q5eUgwT1Fxc3FXWHZVTXVHODQ5N2V1VDMvR0VkWjgvZVJVdW54a1B1akphQStGNUZWNms4Vm9XbWJIVzg5aExhRUhETkRQbU9HcVZ0NEVVSzdGUGZvditPVnJnbHNKek85ZHk3UVUrT25TVzZVcWNKY1Vhdm1aNlRlM291bC8zMHNBYjZQVlhPazNkV2M2b0dTNUp6YWRlc3htSFE5YkxBSHRteVBZTGpnVmwvdFNaV2J0QVBabU9tMG50dmlKY0dmN0RZQnczNlY5eksrN1NrZk0wU0Y3bmdkdk4xT3FnNWp5RCs2QjJTcU9XSVBlTzlEdzdYZWFtdHo1em9RUTJQL2FlNzZCU1phRldIcXoyanI4bDhWUzdyU1hDZFNKVUUva2dGckJYMFE1aytVNVIyZG5oY3IvLzVYdmRMekZWM0ZjM0xYUHZjeDUvcHNRZzlpcXZ2VTQ3cjBjeDNUallmL3pnbUJUaEx2ZXZlRzgzeVFSMjR6bkhMQmd4RVUyMktaK0E3Z3crUGdyeUg2dHhnV2dpVlBqVDNMSndqejkyQ05vL1hYdGJHUHFCbHhQZ2YvK1N4amNDRCtkQ2Vhb1pXdDgvL1V6ajJnV2V2MGEwOCs5U1lZNXFmdkp0elFrTlpiNFZtNThpOEJ4Q0pyUVhUNW4rczArR2xaOTloUjJQK0hKdlA5cVN4dXhpVnZRM29YTTZ3MWluMWxHQ1B5bjlQeXRmODd6NXZXMDV5UzV3MkZkKzdGS2ZsMm9GcThqTGh2dGcwRDVwTGNuRXIybzcxdWl6eWVzMmdhNXpVNm42ZTRiU0s3L0djWWh6NHRvSXQ4c3c0cUV6bjQ0S21qQlJHUDJycEpNamFOTWZmeGFxN2pkaGV3dWUwc1k5TW1vK05hY3o2VDlidzBCZ2ZmZlRNNDlxRzNFYVVZTXNsa1pwcldGMlluNFYrUm5GR1BXeWpRZ2VrM2tkanJzL3BIaExYK0RqSXprMFpiRWVra1N2YW4rYzhDT0h6N3pRTHVWZlNMRWpkWlhEeC9wdHBDVXA1Tk5FMWJlbFh2UjNQOU11NHovbFpuOXFLTDNyZ2ozN3dOY0orUzV3QnpKTUMrTnRUelgzRldudHh4ZFBvRGJlaUdhWjVlaWIwWndzTUw4UnhWMkxWUnA2VVV2ays5dzY4dUtiUDhjSTc2OWhUQ2ErYkN4NVJnclJwb1NsZWpmL0xQbXQzOXhjVjkrUHllNmo0TkpWOGVQcldxQjIxSElJWmR6T0JlOHdlWnE1R2xQQnFmNEt1NXlrYjh4VDhTMTh4MCtFOERtaWNiQ1lrbWdzL1JjanhnWjhCbUxETHo3R1AwczRlZ1U1OVhhNWE1RTBTWHN5ZjdxY051S25tWHZiZkEwOGxKWDI2TGZ2dlBKOGV1NHM2dlpSbTV3cHVPUW51M2VxcDZleGkwMWdMcjFMa0p5ZGVwYm11Qk84bGRyYllXa0F1eTNEZEV0cWYvdWhQOW1kdjR1WDZOL0x6Qk96Z1ZTL1B5dHk0OXB0MGpGRGQ1LzRxZnRKV25MRGFZM3h4dnY4OVBDeXYxZTB2OWdVMmZXdTBSNVY4NU1KMXVKY3crdmJHZkFMNDNwanY3OCtuLys3T285UTk0cGFiQlZwNUw5R1BzV2tvc1QvODByYzJuZTdzZi83bnQvLzNILy8zdDJXWXZ2ejIzNzlGUCtMMXY0N2h5M0x6WTV2KzUvenQveFAvZi8yZldaaVMzLzdqdHpqY2hMLzk5MitEaWJMcHBzWStkQXZoWXhxVWg1NzdFSnMwV0NjN3ZCeHV3Mk55SEtSa04yZ0ZoMjY2V2VGMC9LWGZHNm4weHJGcmswanJxRkU2SW83cHBxSFhabURzMldxRGZDY0JBVXpZdEhVR1pEaHRydE9nZGVsa1dEdXNrZC9mSU0zZERsSklBT2V4UjliSWREUDIyNlY3dElMOTRMVi9ITHcrMHV2Q2h2NTlybjhKZ09SaXE5Z2ZibDlTZzlEcnhwNnlEYjJ2VDVDSXdHL3F5eWp0cU5HM3Q5bnBaOFMxaW52anoycXNFbWdhTFYxdWFzTVNvNGxHdG5Rd3ZmdzY2cEQrTy8vTUhsdHVGbmo3TDJCaXpMOHZBalFhOUtLV3V3NzhmdVh2OUx1Uk50ckJSQzBUQjZBb1ZZaXI4bnNVbXc1OUo0ZkFPK3hEczNmZ3YzOE1hSERzOVlwRlozYjJ5R3ZyMHg3eGhpcVlwVzJDeW9INlBzZ3BuazBwbTRtdUE5K0JBMzh3MS9YQ3pLZ3lsalBjaXJjZ0F2bHREZSthSDFaUHAwbHg0RG1sZ01sZEkyc0lCREJzR2hsTEZ0MnMybHk2SHNRRXZyNjZKbTRyYTFZMGRuVTd2ODRjaUJzclhBUjMrVmpRZStSa3kwUUVGa0wwbGk1Z09yYUNFQ2RFVUVSQ2RQWWdOcmpwK0hJNGk3UmtGM3VIQlh1MzlOK0FjUGVLdFhnYitpdWFEUEp4QmdPY0hiODNhR3BIVEZRRkFMaUJ0K2VDU1ZNR2FENTNXTERDUm9ZODJMUm1zZGVHd2hqUzJxc1hLSjd6UlBRc3VGZ2ZDYUYzbEg3OTBqY1RKYmIwNC9mNTF4M1NpREpJMXc5UjFsN2hyUE9LTlhVVDAzM0NXdXdDcmJNRlFmbWxTNVBiNDBCelNKeTY2MEZydEVLWm1rVHA2STBlSGtITFVhTjB1cU5qTy9EWXV3Q2phYTE5SEtUcW90OHE5cUhvOHNaK1BvRGo2L3pkSEpBbEdmZmcrNElJTEg1RHZPL0tQR0FOVXhpamllT09wcENFOGZzdVRDRFozSUMvd2QraEtYUTJTSjF5Z3BrZ3JvVmVPK1ZDMWpSSlNxTzBzeEZDU0RoMTlsZ2pXNUVZaVdZNEVQeFNGWm9wa1RCY2hBTG0rYUxNV0RPMlRJRFpKbjNMM1NQVzdELzcyWW4zUUQrL1FkN2hXM0FwOE95cHJQbnB0Vk44Zkp1RmxxTkUxdkRMSU9zc1EzOWNuRDhhRkRoVW5CTGxaVUxuVVpzR0MvTVloTkNHT3dTbUh2dGRwSkhsd0RPeVFFdFdzZW0reGhiZFB6cEpaQzQyTU45QVdJK2RiZGdidjBKUTRRODNJZDJUejRCK3JpY3Arc2s1MTZRQW9oOGowMzE5SHpSZDI0ZlZaL3FkVWtLelB6SFoyZ1A0Z2did0V5QnkwdUNrTExaRVhpeDlGMm5ud1ZXeCtUVTN6WDAvVmhMSkk0eEJXL24vMlh2MzVrU1I5bS84clZEdXIrcjdlK3BPTWdJeEdWSTFWVTkwSXVva1pxSUpJSnVwYnpYUUtyRTVMT0FCdC9hOVA5VUhFQlRSUkRPVDNYdnZQKzdaQ1BUaDZxdXYvbHpIZmhKN3NhNDJJMHl2L1kwaXEzT3dwNUg5L1dpUjg0RW4rNm5vL09tSVdFbkM3ejZRQkZaUWt1QzQvNFhOMHN3aVFMVDU2a3ViRFVHcVlqNFphTmVyOGNyTmlkN0tCQ1dvNTFpeFMrWHlybkcvMG9IMmd0Zm5TVkJlVEdkSElkbk44WC9OZnB2aE1WYkE5R0ZrQ2FnSzF1V0gzS1hGdUJ5U3VJSjJHd3JhNzAyRDNjVkFDaTZHSjRGaE5MQ0ZONXhlU0FwajBmbW5TWnVzWUFPNVZOTjBhbVBqU0lYbkxWbWFBN1g3WURxS0E3VFJLdzNFdlprcG81ZW5WZ2ZwRGpyUHJGdFZWMnRqdkRmTTlKbmtySkw0NlhlN2pBRVkxdzgwSldSbndxanRkcXVXMmtHM2R2c0l4Y2ozTEE2NHFkVFJNMVhyQ0hvZm53blJGT1BOVzNJcHptSmlMdlBLMUhvaFkxUHNVYjFoWDlsMHMvb21LM3Z6c3BZVkhtUEZQYWpCS3N6cEdZWXN2UXpVQlhtK1hSbTJQQjN2RDNvcC95RVg2NitLZ1cwem5HM3VBNURxVVUvWlFncmRtZUhvdmk0cXNiNUZEdFBDWXVjam9IV1hsbnE0SEU3YU9WSmdBU3ZjMG5ta2VQbnBsY0VtYUdtS0NqSVIxWnR5UVdlczBFcjJramhMclUwTUZ1UkV2bnNKZHdVdVZhM1dkZUxRWUFYemp5TmJTSERtYXk5R1dCVkZTdWR5MjBndXRXRHlvRUVMR1dYaytOOVVIcUJvb0Zyb3FhV0VSbk5Yb2UraXl6LzRzUzRvRDVhNkNKT3pNMG02TTNHYmpmb3lPVDlwOHU4MmcvUHU1S05YMG5DN2MxT3VJWXRjcWh2dVBjOE1CcjNYdFo1b2lKMWdxeXhjdGI5dHJuczZJdEo5MjhZeTgwRmQrQU90MjNrcWQrN3Z0emYyTktCdUpwdVRvRktpbzk5cXloUUl0WmtsbkVlNmc1QWg5NWIzTm5YT0Zqb0w1V1pzM1VqTy9wZ1lyMkh2dTI1bm5GNU1yeVJZVXF2UG1iMHNDWmlZQXZYempQVFQ0R2Y2eTQ3TEhISUo3OHdKeVM0ZnVSMjkzU2xxeWR1TE9CVGdsN3VuZUo3SVBsYUFtUjhESWJXMUpFVzNSb3JTdWNzVzhOVmxKUVkwV0lIb3VpVUdadHpPNmx3bXhWQ2VFbDN6VUI1bCs3dDNQOWgxMGVJckRkM2xSUkUyZzJXWXZTQzJuS2ZJVW11QjRVaWlZZk9KWGUyQ0Jkd1dZUVhCbE0vZklndlVwNXZzcGMvMTJCREhHRnVtQ1J5V01QWUh3b2dWdXFtSHBDQUJQaHN6ZGs5bTQ1MlhCTGxnZmZJRk5PZ2Frc1I0clplNzlHaFhrZnU5OVQ5aHdadGlENW1UYnFmWDdMdzJvUGRyTW82SEtycDVjbk9GWEZrU1dBK1JRbGNPczRXbkR2azlDaTJ4SWlLa3dEREJaRFZxcTVNL1Qwa1JiSlpJbHhTS2UycDFabkFyaHZ6VndUVmtmNTIvK21JYk9pZDJxWTMwQXNRNy90NytQQU95dExTKytuTkRKUGFRdU4zcXpnWkN0T3lxbzR2YldDSjhjKy9XWjZiN3NPTUNVRnB3bVJaWTZjYTYyaU8yeGtGYUJDUXA3SGYrOXp1RGR2WjNKSmxDRXc3NG9uMVdGQXhEM28zcnRxNHVab1pqWlczWmE3aUNGWThqdGo4cE5PUzB1RlpTU0h4YnNrMUJjTXR1ckhrTXVoZkw4anJGcXVwRG5uNHRFdVRGa2lWenYvTUROMlBqenREVkZIdGpxNlhndmkrSEQxN09HZWg0cmgxNWdlMk9QZ0VFZzJqZEI5aU82dy80M05TMW5xZHJKSGc5cE9kZHphVkpYcVJvN3FPdVl0d3Z2Wml4UkdRb0NRSVMrSm5oSUR4ZWNnbVhvVDZ3Z1BrT2J6aWRtU0ZFeTl1UlQvMXRERS9mOXJQK3VtUnV0SitNbkkyU2NUQjlGSS9STm1RbGQ3N3Iybmh1dnBBaXZ1ZHR1Vk5yTjhiVWZ5Zld4d1BoS1dSMi9aRDV5UHgyWTN3eFVKVWhQZ2NHemdJWldyUWtoYWVKUGZsR2FqdkVkMkhmdHJxK0lTdlRnYUJNdnZjN0R0NzNlcjhqZmFNSmJvdmNHQndwdnJlditWd2lnY3lLUHkyOUVSUzdpRnpXcS9WcTl5U2dxelBGdEIzbTNxZjI5RzNGaTB4UmlReTFHY05INnJOa0Y0REVhWkF4UG5PRlRxaXIxUkVVdzFFbjZUK3VCWUFFQy9QU3JSaGR0aHU5a0JVRG1qSU1KQTNYWkhQQnhRcThRZGRxbE5LTlhYTElnb3lKMzJBZ05QbTAySEo2YWQ0WW4ybFZQWGRKV0hVMFVCZklkSmxmOWFrMmV4VHJ5SFNhbUk4MHJGUGsvRGV5Y202MjJoZkVOOVdvMjdCLzdXVUxLSDNyWDN1WUpwcEFjTnJZa3FWWUk4bEwrSHcxZlpMbytmV2FGY3J2RUIvTU40dzdsSlNQWnlZaXlUMFR2QzY1QkZZOHZ4ZHYxRld6QlFUckNRMHYycTBNL3p4NkkwdzNTMFl2QTNVaFpYbUVGbHZzalpuUDRXTGRCMkNwZkRUUU9wZy9jcGNER2lsZDJ1a2xMMjE1UVpNLzNlZ3lPZU16NjUzbC85RlFxNUtpTHBnbmJ1MjZOTlNpeXphOVBHajN1dDlrTGdSZ2djOW1YQTkwVlpuVC9VMlN6Y0syM09HVGkxdUpUNmpWUVFOQm1nNEVjbUgyeUtJSmg2TkJueFRuSnBlc0V0eE9pNkxsQXZKdSsvVXhsdWNXODZrL09jZ0ZyZDd5VVc2K0VOL01vWHdoZG54ZEdGZE5YZ29IYWpjZzY5Mi8vay83Ni9XM05mdjBSZnRyWHRZWVNXRTZ1MzVwQ3NSKzZsdXR5UVhHQjBEcitRT2hHYjUxVDFNZndXcWNheGNxanA0bW5mcERYTWZQMllWaFpDMTh3NjVmd3ZoNmtvenQxc25wY251c2NkUFJNUWFRYzJ0TTFqSzVuUDNXdnA2WmpqTFdXK2dpVzlRbHc1c3V4dlNHWU5MRWgrUzVpcFlreG1GajNOdlgrNEg2bldSMjJYcDJUUkJzMVdNVzR6RmsvcWtoRGZoVkxsbmdyOVNlSkltVEhZbnUrNXVDZGIyWi95eFpuZXpqTlpsTWJjZ3RYcUpCMmdWeW1mRXdlMmVWaEh1OVMxWmoyVlFqWTJiSmozTlRYdFRvMzZzazRDZFhtUkxkYXhWb25BUVVsWXhWWjRtRFBYSXA1KzMyczdwTzJwejBrSTV4ekZvUmgrVE1wbnVUOHB3bTBrUkd5UDc5M3UvYzZLb1YwNFNYZjlwYUZ0T2xNSEVZNjdRQ1B6ZUVHdkZ2cGhjZjA1aVpXcUtMOUIzSi92bnJtMTZpdGV3NVV2d29TOFh5bVo2MWRCeEltdU56VE5jaSt1OWoxZTZubC81Z1dWRzIxbmQvczdVbXljWTBzZkFtcFJXUjU3UW84M2hzeU5RWERHU0pYdytZTGJDUmVUUzVheEZTdlpTMG55bEsySjBaR2luU2pmUUcxb1BhSXoyUjRkdlhzcStybGsvdGVNcVN5UHpyb2pXY3IrdDJ2TkVmRXgyQVlTbDZxWHBUY25TdDl3SmtaYW1KTkpBWmttUjhKYlMrOHY5cE80eEhXd3V5NWhoVHE4c2IzbENxUllWRDhMazg3ZmF2LzNoVGZ3Mk01N3ZqZ1RBbU1xU3dINGJ2N2g3M1BPdFhnYTV2eFhjUmlaRnE5VHk2N3MxUXQwbFNRSElwZlRvZmxrVHM0TE93SU9hazVGTDJoelIrZzdVUkRWUTB0ZVNtYjlETEpraEJkSll3Uk9oemE5ZnZkYzBjV1Vtc20wdndmQ2JHaDU0citSaWZkUnhQa2crcWo2VFFYL2ZKRUtTdXBYYTlJdG1QOXhyVDEyeER4SGgwTXZvbW8rbEE3Q0FzLzlrYXMwdjVPME9hdk5UaERiYzd0R1NwT2xBWHh0MnlIbW45Q1MxQWRMMlhYUEFOUjUrOVZTYTBuUnR5K2JUcFBwQ2dmRjFWSm9UV0pGNnVSbkN0SWFNSWFGaWZ6OHVHZ1NQeGh2T0E4Ymk5YXgyVlRLSWh1VFJFWG95eC9BYXlKS2FYeW11ZDJCRGIwL1pORW5lWngyNTAzVmJZcm56L0V4cGpudTZZMVE0Q1dBNWZiNVhqNlpvQVI3Sk5YaElIV1A1Z2ZQSDFuSjdwWWdjWlRnK1pTQ0wrSVYzckxEV0JIOFByWDdydjBqVWk0MDU4YzVxQ0xIWFRCcjhGVjJVVCs4ZFlMN3ExNngzRElaZnVMdlgrZFhTcnNibmJmRHIzWE9GM1FVcjJZWXpYMWxBVkxBOXF5ZVZJSmV2MGFBZzhHampTQkQ3cFZJY3BQR3V4bktTNkVOR1hpdmZWeEhTUVl6V2xGMFBzeExyYXBUWm9YcUxKQ2Mxd2VTZnoxcmYrWlBUZHZsN3N1YmNPUG5NVDJ4aTc0SlBaTGZMN2lNNnBMZzM3VEErVjhibWxWL2VSanc5cUxVbVlXck1kU25GU3BCUUlDaktKTFdOMXlUd3RWbmsrNnJVNnZ1NzJ2aVkwdzN1ZnhwMGxsem8vSkVVN3FMODVYbDBZQ2JCc1VKdlRnV29oMDczYkxrT1ZqTzZzZFlrZXRFTis1dWFDZFY2c2srbjkvTythaUdWbnp6ZFVaVWhqaDJzditCeldCRnE0SVYzN1ZwVDc3cnQyYnJPejVITnkyZXF0bHZySDdhRVNMcnBxeWl2ejI1ZENqUDdUYkdQVUZyWW1lMmw4OGN5UUYzanRNZStzclQvQlVTVE8yWEM2dnBISzE4NXlGMDg5Q1VycTEwbHRTZVJTczhWTWoybWNHK1VKUnVjTVQyVGw4MHArbDloQ2lLeFNPbVoxTWN2N0VsTGRPQnBvSXkvREc3N2hkcXNEdGZhaTl5ZWpiOFFYSHkwc1ZlR3hETkMxZWhXMElvSnB2L2M3VEUvb1NHd3QrYnZyajRPVHVvL1g2NWhtZGU0a0Yxems3VTdmZGhWR1hxMTNpcldXaGl5SnE4dTJsWmhjdkVnSzlVbXp0cXdqSzY2bmNyMU1QM3E2UVdUdkZzdm9uVmlhK0s4RzZtSzRpc1ZPY2M5bFl1dkhlN1BiUDUrMlhkNjRlNlJZYU1QWFE0b3pucyszWU9peWZncmJaTGJ1eFoyOG56M1VFcHF4NGFDcEx1YmVMODREeXRKRDVjZW1PN2xveXpRdTNNSzZrbjNOZDJnQ0xiMVlKUk9uVHZTY1JuSko2azNtMGhXNjcxNnhqM0hicVQwclUvd0hrY0pKeWVYZXBLZ3d3czlpb3UvZG9KdlN2ZXNvTHRCSVBER2RjeFhyUWZPaVBleXY4QVR6VmNoU2pQVWFqS3QwQVMydFZvZnRud3hQT01yU1VoZFY2cXNnL0k5bE16dkhzUjcxdE5kNmtmajdONjhWSzQ3Uldoc25qVnZaVzQ4cHNGMGtSU2htN1ZZWHJTN1UxWjNrSE03SUJvYTFTTkdUWk0xS2RCWlMxSkUzcVgzTkw1R3JvNEdMc1ZUK2NnanFROEd5bGV3bjRzOERhaGRwQW11M0tYbTYyZ3d0ZVZ5REZJUE5ETHY1bi9ha05udGdoVmhVVmFrT2I1SnhTRmlHVGl6MXlSNzJhY0hXZytUd0VXelRwaXd0TGRtS2RlMXVkckR0aTE2d2J1c3FzUXVUZ2xyRVI2QmQ3NVRYbG5yT2ZGL0U5K29QaEtmVTcwa3VTaFI3THQ0SFcvMWMvZXg1M0IyVEpHaTdyajA4elRjdXhScVFTL1U2TDBCR3BGaUo3cURRS0Nqb1EySmVXUkdBa3ZPZ1FRdUgxYjlqbWFTMzhyN2gzVDdNMUhkSkNqMThhMHl3ZktHeWdjZzU5S0lyRWl0T1ZoL2k5aldSWUwybEpUY2pzeWt0NlZuWFcxSlpNQmg5czYrWDNaZnIrVTg2eStsK1pmeE9ZMlQzV3EvZC9nMGFuMHJlU1dMaWhvMjZaNUVpS09oQ2YrcnhpY3lsUExnWVcrdEZlalo1N1luNEwrVG0waUx6b0VWemRWY0oyekxicHpUV1lHYklwSEI0RmNqTnBIQUh5Y1hUVzBxb2t6TmdNYlBFdTJuT2g1cXNXVnBRcnI0bi8rNzBteVI4VnVZLzJWZVdKZmJhRlY4eFcyS0pEM3l4cjUvMFlGeXdVWkJ2Y0V5YnJiTkp2eDB5S1QzNzBqaVdBcjZsL3RnTXBuZ1phTXBTNzU4VE96L21vYVNRQ2Iwa2tkclQycTAwN3huVGpmamFNejdWbEFhbXFMd01CSGJKaHRobXNWR1JUd3JUTlBibW5hUExxTVJYbCt4L1RlaGgvWU84UjJ6aVdoM0xNVnE4SmlhNng2K1ZUZWxhZm1pNVJQMUNzbExON2dPYU83cVlzUHpQY1ZvWWllUW45SGlENEtaRmFJalc4cmFJZjFmeWJSdi83c1pTVFJLYnNnUWtKeFBkREdocy9PUVYvSlRHNld6d2pwaHJlNmpMVFJLM3J6Y1lWdHJQem9EeFpoV28zYkhST283OE1SMWxib2hkMzVLbEdGSWRaUi8rbUJUUnBsZy9rYUxjZVVIenRBbFdTWXZsOXM5SFQ0NHlIMUM5aFBpS2RLMCtNd1VTbjFXanVSc1lXNi9Pb2tSbUp2UTE0K3ZvVnNXODBnM0s5RnRMNjgwVWpSYUNTdUlFZHRpcDF1U0Z4RnVrV0JsWjYrMDZqOURrTFZrYVdxeXZqSjFxWm1rOXZBY1Exb09mcUMxblFqSDFncDEvdmM5OW12c2VXN1JRTWJGWGdXYlZMNGo1ZUwrenF0RWhGNEZZNUZJVC9QNWRTdmRrWG0yNTUxT2YzY05Lam4vMTFzK3lkTTVFWnV6eUYrWjFLUHp0aEYxc1RteFFiTi96dW95cTdWYlhTeTdtU1dSQmt1dGpyZW9mckd4WHJVU1gyWDZ1SlB6Qi9FRjlYZE45WFh1TGZqVW5Gd3liZ2pSTlkzcEVkakY2VStKTmdzZVZJYjFncWpzMEhVVUFxaUtXNFJUd1UveEZHQk95M0hoVytJdXR4VlpzUUF2YU5YMkwrTUtwdnBMTTUzNzlPemRaQXl4UDJxL0hLbVFQRXRwTk5uei9lUjVoNTZFeXAzRUxUOXN4RnRIUk84aHlFTEtTM0RqaXZ6ci90aVVtMVFMaDJQQkFZSjI5aEo2N0NrdUZ4SFRXcVFLdEYrcjlOdDVHV0dSZHJFeWxiV29hZHhWZmI2VFBvOVFVUU8rU3NpMjU2WnB4KzZMZERHMHlIVlJsMzdIeUo2dlNOL2E5ZmIyODc5UHZkTFhuWXpYUGtKL3NKS1NYMXRudXhMcXF4N3JXOWRvdjNxajljamRmallYVXhNUHZYN1lkNG1iRmJkcUdJNG0zajdyWHR1ZjRuUm41RG91UHVDT3hOcXU2eXBNd1oyTFNmUEZHTURFZE9zUzFnTnMwVWxadWhUYmRHbVRlZUp1TjB4SVN1QStITGczcEI5VmpMREx3dHJXME8vc1cwNlNGNWx1L2RaczhTUTNHMzdyNWI0ZjlsY2tLNWx4bUhjb0NkRjZaTGR6T2g5bTdKUFNjMElUVUhYUW5kcjUyK2RwNE1CM2lEZ25STGhvUG1ZdUtKdVNaM2Jza0pSaTA3c3pTT2krNlZzMk5GNjlwMGlkWm4rdzhHYjAwTVNsdk1pNElNMHRnYmpLM0NlbmZkQlNucno2d2RjNm9FMjQxUDNjSFRRZkNndGRscFc3STh6V2VTdWNmV2VxaUN2RGEwTkR2dFRhYW9jRnFnZEk1bi8vUnR0Zm02Q2dPaGdRQTc0bXZLN0dRaURFTi85dEs5Z0RlNW5nTGsvM0JRckV6YWFvT3BlMWRsbzdaTmNRUXU1RmQ0OXgrclEvRW5tODVHTExTTzdyU2ZmTGVhKzFZTVZCN0Q0WjR4OVo2aE1jN3gyMUFQTGF2MTJHNzBSRnhXOTBHM2kva09aOXZnN3J4SGdScHFqdklaZVBMM04yTTF5aTBTUmtiS24rV0FNT1dSaHUzSFFHVnlKUDVzSS9iSjJhOW1ONW5qMmtkV2NNOFRjZW1ZeEdYR3Q3bk1DWXlwc1BrV3AzdWFlSStZSFJYb3RJUTVqNFpRNmlyRmpLY25zenFNcEp2YVZzc0hNbDlTUGx3cUdUNXRUT2pNS0syWlBPT3Nmb3dFSlR2YTcrL0ROVEZTeUpmYVMzNDJzeTZxZkdZeHpXdGlzZnhZZ2lMbVRraDk4dVFNVENWeUU1NE1xVkZFZS9aYitNOWN0UzZkMW41WXVkNHBzL1dieVVMNTdrMENDSUxrN09sUFlFQ01mc2x0ZGlrL1A3dXVLYURKayt5bE5EbFBPVXRJbThvNzFtWVRsOGZNRTNJMmRIVmNtM1FkSm9ibG1iUCtFdGZsVjVndkt4TUFWdExVeGpQVFBlQjdBMXl2d1dtVjR2UW5OUXl4MlBTTmNwVFdyNnY2a0RydUxyV0krTlZ4VEFueHg0by94QjRSdmNpY1IxbFplTHlIOFZqOFp0NFRER2M5SzZSWDhwbjkvOWdQa3REZ3JXYW1ZWjN0eFlQaHR5Y0pxcm5NQk5TcXpVNjBqK0pON3VOTi9HbUNsUnlyeGtkYTFvTFBNWEZySThzcnpIY211MmoxWmtacWxJRnNzTGpzN3ZkNlBDQXJWMm5GZVhPNzJFL3diSnNENGdkWDIvV1o4azVDUWtldVluL2dXY3d4dTFUVGRSOWV0OGdNVG42Tkt4SVJ3T3hOelB0MGZ3ZnhaTnZ3NE0zSk95c1VjK0huY1hYM3QxTHovdlcvNlhZY05HMS8xRXlkTU9rcHRQd3RlRkFrR0tUaEIzbFFnaU1PN1ZuZldNNmpTRXJycTdXSmoxV0E1clNsZlNUaEJTUjMwZzVGWTIzc3Z2ZUVPdHNYU2xOVEVlWldHb1hQYTc5UGhDYTRZQ3VnWUgxTDFQczNSdGk3OTVTRjJFYjhSSWV4MENRUWtQczBMSmNaRzVNOTNHWktTN1JZeHIxeXd5OTZGbjZkWkNqNFlwM3VsVzg3N0pqdG1SVU5SZ1BQem5LVkNkaFlUUWtrNVRMazd0SUo2a29INEpYNDd2R1A1dFhUYllHbWtCbHRxWFcwdkIrZGRtY2tMQnZhdWRBdXFCTTlSdFdJNXhpS0RKdVFOTktwdVEzb2tzcmtwYWpyVFJuc3ByTnY0UDBsdktpUDYzOTduVEhodHlsODRrNzRVRHJWaDhkcWZyb0txSFI2RmowYk9uT0RGbUthY2trSXV2b2ZSLzlEbk5MMWRPek1XTTNzZGxaS3VaNGNZVVRxWXRNVUVocVJqdXZCL21XdktEOE5VbER2MjNZcjlPMG12NUgwYk9mMGpQKzdyR2Q4dWQ5NngzNGsyQUlWcEthWVc1OEhnMkV5RGNjazYzbDZyd3pxR3dMTWI2bVkxaUVqOFE5Z2FwMDdPMzVVSHN2bnFjaDJzeXV0Tzd1S3RXdG9NaFNwelJlYXJ1OHRRZC9uVy9qTDNMWFZYK25EajBpcG5WcWtpYjMxdE95dStlL1ZPZGgvRlJqZUdUVWRrMXlqdC9aS1pZOC95aFlNbXZEZyt2bGZyRGNtYkQ5TnJteE4rNXl6R0RPd3BSSklXT1RmT1Qvb3pYYWs2d2RVbXUwd3lROWRvam1kcW96MFpTRzFGWFdreFhYZEpvVDVqWmJwZVR4YzN2SVhDbHJ0c1pSQ1o1ZGY4L0pQay9zNnB0ejNjVEFXZHF0WERGMUs4OTdPZGNYUGNkTFVpQWZKODF1ajRXRDZiSlNKYUc2Y1hzUFRESFpnaWxvdUpXdWRYd3NJMHF3UlJwNno4b2lqUFFXc2QrUjhJNXZyZXRhdC85cmJRa1piTEc0aTk5blg5R3ptL2NORzlPMFRyQWVTL0h5OFZvU09jcnpVcDZPelZnWGxHck9WdDFZWDZlVkRUd3JmOWVmRS9lMFRjYmlBYTFiTlFRckhxajgwTlNVTVpGdDhwTjMxeml2WWJtU2NXR0h4QlVwOXBEWm1JeStrZkRXSithT3hHdEpRdS9ZV3RaV0lTMjhaRnRxTjlDMW50RnBTa09TbnFGSTVENVVFK05aNG82ZUZPeUZJbXpUdVlTMHJ6V1hYMzBWL3RMY0J4dmZ6QS9ESEVtcU1kNVR5dndYMi9VcGI3NHZ6ODdNMXQzaGVEZ3IrMXZyNVVBMzdBM3J6NHN4eE92NWtkMHhITVc2MXVXTjFvT2tOWkt3OFo3WmR2a1NQdDNjUzRXNm9odGRrbkd0aHlsa3dtMjBmZXl5anpjSHlkdkhWVXJaMkd6VlE2Q205eHd1Z1lEbXBxeE1mcTA5N0RyRk1IY3ZOKytDbFEyeGZuUjV1NEZaOGpKMWFhblZKQTJONE5vMHRZK1gwblZJOWJtNE45VEVEZ25oWUZkVllOMnAzQmJocFBkR3J2bDQxOGZXM2ptMmdWYWZHeTJVUzRHaGQxVDJVdHRJMlg3WWhvRXN0Y1pDT3BYSnVpOTR6YmI0dGRpMm1OblBBaXZWaHNkR1N1OGNTRCszam5WcWtoYWZPM2RhZWQybDF5alUxN01wUkt4c1dtOUpRdk5jWlhyUXVDYitiT0RlalhBN2JibnBEckNzZFY4ck05cEh3MmdmNkZ5TDcvci9YZWRhUG0xemRiN2xma2RTVEVPaGVaSjJucWIvS2R2U1dXdG0yNkg2MHpDOXlvWlBTcmN1dFVaSEt1WGJmVEdha0wwR3FiT0IxY3IyM0lPOWM4OHRkYTFYeFRxY0ppeElpYjNEWklIbFcvSjRabWtrbEpUWTNVZ00wcnJNS3RWYjcwcjExcXc4MjNQOVdPcldLc1V0OTkwTDFuTlp5cXE3WUhmcjNrVm1Vbm9iNjZ4S09ORjRpZEJORThoZGdMSGxORU5tTzl4TGowMVNIdFl3VEprc3Y5a3B5MFdXSXNCTG91bWdxcTUxRHpwblZpbFE2WjMzZGxaUDNzTSt0TmptL3liM2QycGRaRHBvWFJidTRkY2g5a2lheHY5aE1OWWt4Vmozalk5bko5ckg1OGgwVVVMWGIvMXJENmkxRnhvZW0yQUZXaEpCRTdvejArM2dzNW40QmcrVEVkRWx2UnFKMmh4MzJWNk9XQ3JCM29kL3Qvbkk5K1RmcmI3eVcxSldFR09sQmZxMVBEejZKVHhNZkhBaVNTK0lXQnRMS3luRnlOb3dWajZQS1pGTDZ0eW12Sy83aHJ6NGJ1TDN0UjRiZTEwNjJINjYveDRoNjVZSkdjZHJPclFjTkRPU3NQMjRuT2ROVndtcG5iMVU1amYyaUExZzk3Y241OXBkaWYrcWs1eG5hUm1LSEFiT3JYTSt6SnZHKzI2bWQyRDl4NUNidm1IWCs4clRvcmtlN3AyY2IrVzQrdWt3WEUzS1Z6ejlZcC9CNEI5MUZwU1c5RkRtU2VrV3MrMVd5L2h0VlVwalAzL1NvbXNmSkcrL2JwUTYreWo0WUdtK0IwOGNSOGQ2alYrUmxZUElsQU9pdGc1U3ZxdzMxQjJsT2hER0tGUHlxUXdybDlpaVdhbTkxdDYreUVVM1BncnZ2QXpVcnZlTC9kem5Lei8zbmJpS3d4Z2R6WFkzb0hmQUgxcy8zejhHay9ITFFHamlmVHBrNHluamlTWFFmUFMyOHpKcjc2S3B6NXJRbTFsQ0xUUUU0cGRrL1IrbUwrbXlKQnJPWWtaTHk5Ym51dFllSmJieDE5dWFSZ2VkaVE5SmlRbnQ3dU9jaSs4akE5L0hsNzUvakdaU0xwVEtEVVZpMXdycnFCUURPbWlhcHVvVGVkTjVpKzFtSTc1cGZWL3BtdTRmUlU4anFZSmRtdXI2U2h2QWZmOGd1ZHhQeWl0YWdoUUQ0U1BsK2p6d0s5bE00NDlwYnRRNGp3M285UjFmRGFIbUFEV0pGK29oM1dueVJxdVg3QmR5OVRCYlc0OWNNL01MZkN2YnkyeDJlRk1zUGJOdFMrdldEdEJudHBiL0xKTzVyT1JtQm1lK3hSK1M3ei9oTTAzRXZOTkZwdGd0Mzh0dTlyMDMrVDN5c1lraXdkN0lkTHREUTIyZWw4MmZsWVY5N1o2TTd4ckgyWk5KeVZOaVkyRjBvNlZLT3RVUDVPT29kdjgrUG81OU1GVFdacisrYnc3QjNYOFlBckVKSElheE51WEgwQlI3K0Z4YUh1cGJYTzB6RW5NVmt4VHpOK3o1alJMUnhlT242K2dxMHdQcEdnS1Y5NjFHSnQ2YmxHQ0lhUDlFeDNrbFBudzVMSDdoUWFsM1NPbGlyY25yR29sanNHRS9qV1A3S0hGaWZDYm01dng0NTJzSG1kb3hZaGVpZmM1VVduNGlMZCswem10cHVZblZXaHlzTzdPK3hMMTE1L2p1TUx0TC9lbG1ja0ZMRFNuVGdUajVFUEdHOSsvT1J4L0l2KzJNZlZQc3pYU3hNellVYVdHcHpha2xvMUR2aithM0x4UCtscFNtWXJ3b0w5QnRveDRib2xLbFpkbksrVkVUdThSL3FyZTZ3NEdydkFCQnFaYkk3NzE5b0ZDTTZCaTBBMk81WHU2T0l3dlpkUldwditiWDVqTUttVnlINVh2WWdJNFR2L1VhR1poY24xSENjMnRyY0todk1iRlhEakZtVlBhSlgyMVhEOHlaZWVnL2VyUnNsNHhlQnZUcTJySFZTUGtMbVVtNUh2ZkRuTFBDTVdPQThua3pQVFFRVUVTdU4vMEp1ZDBiSlkxWnpFbHBuQU1yb1V5dnFqRDM1UlArR0h4Q2ZkY1A1THByWFcxR0gwaG5laCtlK0lrMjVsV3BOMFhRMVJvK3g2cW1vNHlOY2p2enpKU1Y2VnQwb01RM3JLdk5wU0djKy9pL2kwcWlzM2lGWWJybXZFVDBEYjE1RU82amJWQzlnbzJoSmczVFBNRjk0L2Zid29GODdiS1NaR2lnZHIzc2RUT3N2R1JTMnZERHlMNzdGWi9IM2NaSHlrWFplYlptU3FKZWUzdVVVTjFTTnBYa1NBOVplY0FsMWo5S1Nxak9kK1FRa3I3WHp0dHZ4QzdsVnI5Vi92cngxMG5GOU55aFBhcGMvVmtCdm8zL2dZc29BTmZCS0t4Yy9WNDVQUTFnNktFWi9BSVh3UEVSL01JTGwyZlZzK29aZnlYVUxzK3JGZElHaUFEeVNDTlQzd0lSYkxzUkRHWUFWYTRxUWxqNTYyUzlVWUNRTno5Rm51Y2J3SnljQm5Ca2gxRVFaeG9YenovWExpcy9UaXEyQTBhd2NsVlplL1FwOGp3VWZsb0NlR1hCR1VTblVKUUVBWWlDQ1dyaS93M0hRS2hkWEdWL0UweGVFaTR2cTlLd2VtbEl0YzlEcVdhQjg1cFpxMWF0QzNqNTJUUS8xejVMMHZuRk9haENxeWFlQy94RjVhUmloK0VVQnBXcnlqaUsvS3RQbnpMRCtDeWQ4NVdUaXVmREFFUmVnR2NmUUIvWkpnZ3JWL3hmSjVVUUJqUGJoQ0Yra3BLbzhodjMzYlBkS09TaU1lU01xWTJpVTl2bDJITU9ST1QzTUFLdVJYNGZneUFLejdnZTlCRXdJYmRHQm01dVIyTU9jR012akRqZ1dwenZCZEhaczJzQ0h4ZzJzaU1iaGxmUExzZWRjcloxeFprd2lFNGQ0SUlSRFBDdkhHMy9pdnN6Z0w1M3hUMVhQTlBPejVJUW00N2l1WExDdWNDQitYWk91QmtNUXR0enI3anFHWDlXL1lzMkhFQmcyUzRNd3l2dXp6azB4cDQzQ2ErNDMzLzhsUmtOOHFhV0N5SjdCay85MFVIanliVlVPQ0xhcFkrbUk5czlOVURnQVBlVWZIWkl2d1hObFhSdUl0dWNqTDFwQ0U4VHBqbHMwaHZObFhRZVFNc09qOUp2dnFXU0xwRWRRWVNjbzNTNjNsWkp0M0FSd2NBRjZEU0VaZ0NqOEpCdTE5c3E2WFlHcGlnNnBlTDBLRk11YkxCZ0FITXZtQ0FQV05tTjdrQWIyU0VFZ1RrK1pBaVpaa3JYMlFpZ09RYlJZUXZNR2lub3FISlNnUzR3RUxRcVYxRXdoU2RyZ2phQ2pvOUFSQ1Z0Nlp2VEFCWEs4cHA0VWNQbmxBTmNld2pEcUhKVk9UMDlmWFovNC9yZU5ERGhGYmNFOEZQYXo2ZEV0Sk5iOXA5ZDROdEtNdWdaLyt4T2JOZTY0cnJBZ2FFUFRQanNPakFDRm9nQVdTSTY0U1dBcDBreitGZmd1bDRFSXR0ejZVSnkzQmdpNXl3Y2Y4SkhNQjdFcWU4aDI0eXZ1QW1FL3JOYk9rRGcyNlZqNjlPZXIwM1RtN3JSMWdFQzMwNStJRE1odjdwUk1IVjI5Si93NnpFR2tkMU1yeC9KWGt1MTUwaXk2NVVmU2VaUjZXalMvenJHY05MRzNrYVo5Ykg4eGoyT0lXZDZiaFI0Q01HQUc5b0loWnp0Y3RIWURyaytFWUVFWldDSXdnNTFqZ3FvYVVCWTkyejdqUERIdTJkeXlwcDl4N1Z1a0FIZkFYL25NcDh5VkZhNjNPbjM3R1hTTjVaN1B3UG9yU085TFZDdlVEQS83eEROei92aXZWMkFieXZpTzNoWU8yQmZPZTQ3dFBlOXdGODUranVjQUh0QXdLMFk4TkRlZHdIQkVpUjRhTmU3NFdBSkhqeTA4OTJnY0JjcVBIUUVlMExESERZc0JvZUhqcVFVSVJaQnhNTlhmaXRPZkhhZkt3ZkNvdS80cHpDQ2JxUjRhT3JBQmdLMlU0YU9VdHZGMWdQckRjZ3U5S0ZKM2dTbUNjUHd6ck1nRnFVOUNDdzFzQ040NzVyd0IzNmVmSiswRzhBL3BqQ01rajg1TG95OEFJemdGY2ZMOWc3UzRIK0dYdUFjaVQ0T3RHencwWWxTM1VrVnZNUWxxQ0l3Z0hrR3B0SFlDK3dsUlVDVHorR1o3WDNLNEEwMERTTVk5RHdFU3prcGU1SS91OEVVcGFZYjROdHk0RTE5UE45ME1Ba3h6Mnp2UnpMUlpPTGM3OW5HMk9NWkRBejhDTmxoZE1MTlFZUzNySS8vK2NIOXhua3VpdkZRdVBUTG1EUHg2bkl1aEZaSVh6d0EzQjZMVWhuTXU0MUVxMkdVMHloOTc0UkwvdE4yTVNBenkyajJZN1BENThwenBhRDlsUFBYV3h2QnFLQVZPSU51RkRLcUZEUkhuNjgxWlFZUVJEQlp4ODFHZ2VYWUlWNEJKcWV5bEMvb1l3YVFiWUhJZGtjTXd1WFFmYmoyQlZGd3I3amZjK3V5bTl0ZXJaWTBzRHBpTWlUdHc0Qk5DZjhOSW5JY3UvVHZVUURjNk95ZEdlOTAxZUd6QzBhakFJNUlzNzBwZ2xRUldMWFdoM2pnWHBBSW4xUE93U1M0QlFaRUs0SEVjWVVzK3lscEhKNUczdWxLTDhQS1JSUk00YzdUYnBPU2RadG9iM2JJQlI2Q1dMV0RNeGpFYWY4cmFmM3VWRXkzMmsvZHlDTVluWEM1VFhQQ1dSREJDUDQ0dlArMDAwOWhCS0xwZXQ5Yjk2anZoMFVpUEYzd0FNN3NNTFAvQ2llVHp1SW5ubWVZbld4M3RQZXhkcnBDQUpqL2VuQklUM1JHakpMKzhXc0ZYRloraG9aVDR3WExEY1pheGJZVlROQU5nOWNSakErL2NXM01EZ2paN29nRExwZkFkTFpnSWRmb2ZRMVBzdE1KaVdLZlN1ekV3aEtlY2RkdVREY3NFWGpFZXhiU2JXeUhIUHhqYXM4QWdtN0VSUjd1bDhtZlU5eVNlL2F1Qzd3eWd4eDNQWE5UZU5OQ1prMTE3MkdzT3pJaHM3RG02RHNqMC9nYktKbXpNaDdEenZnenlKZzdwTitSb3JsK2ZnVnhzZFFiUTRDaThSdXB1MU12WWRlNDdXZjh6aDdsZno1WDBtUHV1WEwxKzNQRjlMekFzdDBjc1NzL1RwNHJPVVJKMzgyMW0zdUp2WUFnQ0pOSDVFU2tQNDlnOUZ3NWVhNWc0RW4rZzJEUDU4cVB2ejRNSlhmYjdZOUx4bFYvUDR1T0IwS01uWlRjem9zRkJIeUQrdXg3WVRRS1lBZ0NjMnpQQ3BVYTh0TnYzRFhuSStCeUFmUzlJQW81d0FVd0FyWUxMUTRQUFl5OGdKM2FZdzlaK0xrTDV4d2J4ZitFWlBCbmJKMno0MHdHOEFjNk0xMS9oRWQ1a2tlSFZEU0ZQMDV5YXVWZkJXMnRyTVJucHVkc3RKTThmRVdMeFBKN1J2L2Y4OE1vZ0JBQkl6eXozYlhXeVNzbjFGTE1QTEZVa1N6czQ0Q0ZTZ1ova3JHSnAzQ2NEU0R6ZDhac21ma1ZxMXB6RU9OR3hpQ2Eyb1Y0TzZmUWJ0TWtkbTZRUTgvRW5UdmtkVExtS0ZyUERtcjllSk50OWhqRWVEVUp5aWVlUEFXV3RVVW5LK1FSR2hwWG9tNitvbGNmcTRSd1htcHMyVkFNMzlhZkFjekoxSTlBT0RsSWw5NWlJMk11bEVLclZrRXJCU2RmUWFQMFJIdkhOb3NNWU1DM2kraERWLzM5dWszVXloL2NiMXprY2VZWW1oTjY0RVJqdUZJNjdaQUxwcTVMc1BPT1RmcEd1eVR0UHh4N2M2enRFaTc5bjVDakQ0bGlHMERUQ3l3T1RDUFBBWkZ0TXRLRVJTeThkYkcyc0JFMVV6ckFUOFlSUUdCeENBUWp5TTBBbXNLUTg0WWNCQUd5WWNDbDlwUVRHczNnY2ZTY1JwNEpFUFBFYjJYMU53MXErL3I1MFBNUkpLTWVRMjRhd2lEOEh5cXN5TmdNNUptVDhJUWJlZ0ZIZDJLNG4xSHBrREY1dG1XZWNQblJ6ZTFvN0UwalpqeWNJbmlDQnh4eklJQ2M3eUVFclNOWXpQY1pIUkZLcDRTL0dGekh3d3R0Qk9raGpxazJIOXZtbVBNRHowRFFDYms1RENBWHdrVDdLcFNXVy9lcEE2UEFOa3Y0My9lc2Jkdy9EU0htT3djNkh2VVFGa0RJdlFpRCsvaUV2QkhsRTdZQ2FTaU9DeGQ0WVFJSXlYSmdYbGtDU0VmQklXOFU3dU4rS09tNXhCbkMrSmI4d1ExdDF3cEpBQkZHd0FHenorTWhUV3pNSVdSa0syTHNaUVcxb0krODJNRlNCTU00R3N5M2VXSnNJYWVSOGwrKzFSZlAyTkxDTG9pQ2NTa01UcUZyK1NTNjV6MGdTeUsxVDlQKzFoQ01CWWRnaXFMdEFNYXlROU9id1NBdUVkdkpESkJ0YmoxaEpsTURCaTZNaXNIZFhyQ3VKQkx3YUlRcThUT2pyS3NGK1A3WmFrcTRJOU56Zk0rRmJuUkZEYXkvY1NGeDJYQkdURGNhK1I3dmJlRDdLQ2JNM2lPV1dJOXo4Sm14Y3ZKaEVsaWVHWDRLNEJBR1dCcDl5dmlxemh5TGd3c2ZBZHNOT1Fpd2VFb2ZudjBrSkxydHJIaE5KNjl6YmJ5cTVhSHRBbVF2c1FxYWIzMnJiRDR5WWo0bU1uOFBPdTJBNHB0cmZVencveDRUT29xYm5Wa0tBRFd3aGlkY0dwYTFnaE1uZUxleHlKVVppVndoc1Eza1pXcG5lTE9xLy9wejdHaGR2ZUowZTNzbkxvem1YakN4M2RIMnM0UzlRd0oyYkhoRWxmaURXb0dPQnArT0VrdHlzT3EycDZLOFpXaXZhK1FEYS9DcEtsMm14citycDJ2ZnlLZFhtclAyc3IyVUJ2VWtZZm43QlBmOHQ3SE50c2luVi9ETlVWeFArd1Jqdk02WDkxYTNhWEZzeG1iZlB6Yys0NmNUZVk4Tit6NFVQc3pmZnlDSmorRDYyNGZJdXoyQXg2WHQ0Vno3VTN4Qys1RHVwL1BsRWZqeEhUMUhlNURzSnhIcS9jaHpSS3ZWTG5KdEdxOU9zL2FZUWl2VzhhaFlaRHA3QTFIeitkdEhUWDg5TnAxL0JtK3UranFJbHUrT25mY1BEOHRFSHgrYmZIc0VqV1Y2L3pzRzVMMHlvUEg5K2ZNWEJ6anVtV3ovcGhNbVRYc0tXU3JCVmxQMlJuc2tJaWxOUEtDUHgxSGtKMmtIK1BrVjk3bWEvQjJCWUFTajcrUlgrbDU1d3BnWFJDUUpra3p1elFSZ3pmdzlhZkNxZFA0RDlzcGJLSkJydFlnT21WVDdGU25PejhVaVdxVHZ2bUVqQU44UE05TGphMm9KZmRPRzJPblNXWWRVQ2VrUzUrRVZ4eE5LUmdHSTRDaG03VVN4RDYrNEhxVFdBdTQzcnY5d2EwY3dDYlluNlhHZUM3bDVZRWZVSDdlMkZFV0pQWHN3YUVLOHBKVXNRZkQvMEhxcTBCNXRjbHc2YWZKSFR2cDFOOS9Hb3dnY1pnbVJBMkRDN3pDd1Bhc1BUYysxd2l0T1RQY0hyYTdDR1ByV2RpZmhGVGNFS01RVUF3bWprNFhqVEcrS0xNNkx4akNZMnlIa3ZCa01BdHVDM0xlbitrMnZlL040MC8vZi9rMVBhVGR1L3ZmN2ZlOXhOVnh6R3RoUjNQRGNDQzZpek5TRHFYc2RkajIzNTNuUkZVZFNvTkpudzVBZElCZTFtaWh3djNHZVkwZWM1M0wzUG5UN1kzc1lyZDROb1dsNmp2ODk4SVkyZ3BrT1VqYVl1cEh0d0s4SlFLWFBWbzd0ekNmSlpzb1FFLytQbEMyNzRuNUYxYkxzTUVBd0NuUHp3d01tdVBoMGJjRDR3ZWxwdXVPKy9ILy8vL2Y3ci8vYnZiNjc2WCsvYnR6OG44MTNhV20wTDhXRjBUWmY5NmNHc3MxVEw3Qkh0dnVsdUFUUDVsZDRMeGdnaEY4K3pVRHdDZGtHSnQ2bkpPbjZ6REkyUDJFQkc2ZkFzb0l2VjFKVnFtNitRODF5cHphclUvZEZDQXZhWWRZVTNBNE1TMTVJVEFOZk52Tk9pbDVmZ3h2WlYxaUV6NmszSEJhUUlnQzJlNHI1MHB0R1gvanF4dmZQKzFmV2U2NFVmYnlqMWwvK0krak9OamlMYm9VYzQrUmY0V2cwVmpQd25LdjFKeHczdENHeUVraFkrUEE3aU1aWHFaQThjMWNWbGxZdlpvKzY5YUZsai83a2YrbTIvczZ3d09kcThjZU1zWFo4djg1d1lRU0NhSXFGalFHdmlKUk1lSnB6N0JGTnJPVk00SElSbUVDdXhqbTJPOTFnRGp4dUdVWWJoUEVKUFQ1UnMrWnk0MmtHeHVSK3owdDNJZjkwQ0d3MERlRGpPSURoMkVQV0ZjZm5LWUxzR1hSaEdOSXB2ZWRBR2JPbkk4M0p0clRnekJ2R2diK05qeldNZkxtQkZaVWNlNE1QT1JiK2hJL1U2dDJhQU40b1ZKQnltRCs5NG1wVloxdGJGK2Y1cHJhZm9PUk13Q0xpZTJEUGJBUkg4Q1kwQVNKTXlBN3k5VEVCNjk1Rk1UNXltemFDWVJ4RzBGay9mTWtnMTB0T1p2OW5CWjUveGYxK2ZYdjdJL3VJdXVMdmlOOSt5NDdOMXRmSXpSMS9STVZCOW1nb2JpUnkvTEx2TTQvcGlJb08rS0tCK0VYbE1OWW1RZ0lOdWx0cmhwUU9GRHArRkgrMWd5dnV6Ny9lYm5GNlBmNCtQSzZxMEhhMERZa2ZCcVN6Z3owcW1zNGJBZmVDMVBsUC9vWExXK0h5T3FIK0hwaTVhTlFVbkJFZitLdmdzd25NTVR5MTdJQkNXL0pua1FSN002cjdXd0swL1REV2Rvem1ZeXl3eCtmOHp3QTBSWVA1SlpEbURRTjVFNmpoYStMRjBWQU5MM3orNThJYXN0MTNZWnF0TXVGNHFHWmpIQ25reURjZDJrdDRpeGVmbFJJN0huQXBpUmQ0UFhEWks2N2xGZUFsNC9WL0gvQ1NIZFZSd2N1NkhXS3ozaHF0d3dmTlNUaDFQckd5cEZmY2MwVVFMcXVRTjZyQWdCZmduRDhIbjBYSXd3dmVQT2ROY0FrTUtFSUxWRDlidkdWS1E4UGtMVkVVenkrdHorZFZFZFFzQXlhbjBGNkFhWDJZL3dLbS94TEF0S3B1Rkg3WmJqTkRFRmd3T0NWNzdKWG9LcWxpbHhUeC9mSUpSaWF4SHJJZlBtVUw5djZMei83RlovOEYrRXorRjV4OU9IQ1dmUGRuMGptUlNpZTUxOWRFMTBsS0kwcVZ2ejRJME52c05LMmZudG5xdFByNldyOWwxZGZmN0lKL1BZRGM3WXAvQlhyTWhxVzhEM3pNRGZlbytISE5TN1VYbU52d2JQMkw1cmFndVJYNitTZml1UklQNXdHQTdsODQ5a0hnMk5ZSW9tMGUwVXhNMGI5dzdvaHdUdmdYenYxcmEzdU5yYTBVSzVWVUNzOWdLQ1d0RUs3U3pkL0lWZ2pmQjFlOTlSYUNiR1hzR1ErUVB3YnBxUFFVbmhWRm1MSTIzK1UyZ3JFWFJyU2JnbGdtMjRKdVpFZEpqQ0dObUtJUkJ0dENwaHpQeWx3eFF1NCtZL2RjVks3NGswbzYvc3BWSlpsQTVhLy9Gd0FBLy85Q2R6VS9UbjhNQUE9PQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T23:34:16Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798760058"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: OT2FLWMYVR7OBUOXSITDDWEMYLMGSVTN2C4XRIIXBYPQMOC63YRA
    zaentrum.io/values-checksum: 65f1eda4b543f8e84eccc5ad9ea7dbbe
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "441"
  uid: dfeae893-a6a7-48b1-be3e-6c4fbea0a148
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T23:34:16Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "496"
  uid: bd88219f-0c9f-46e0-8e7a-e132a9ca4e0b
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: a683c2d5eee4dadc7d9079f54151345edfccc3f76d0b6f9567d69e47feaa2dab
  creationTimestamp: "2026-12-31T23:36:08Z"
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-env
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 5be1e3bb-f95a-4d80-b00c-45b2e95cff4f
  resourceVersion: "1030"
  uid: 03588634-3623-4e30-91d6-85146cc61da6
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 42cd2061305f9da69b94c73fc979d0184f79aa00bfa87556afde86c4ecedb5d6
  creationTimestamp: "2026-12-31T23:36:32Z"
  labels:
    app.kubernetes.io/instance: notes
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: notes
  name: notes
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: notes
    uid: 2d5d30e5-4f11-42db-bad5-a255f28fda43
  resourceVersion: "1229"
  uid: 54ecb1f7-0060-4da5-89c4-87b9c4e86d1e
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: ade5fcea-51e8-4479-a9f8-c0e6f1f66c8d
    zaentrum.io/provenance: owned
    zaentrum.io/revision: JNWCIWSYHHASAUXYFHADMR375J
  creationTimestamp: "2026-12-31T23:36:04Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "1025"
  uid: 5884f232-284c-4647-9645-7b701f658e8f
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T23:36:06Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "1026"
  uid: 57f339d9-2a53-403a-9ff9-bc0da4426ebb
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
    zaentrum.io/kept-revision: '{"chartName":"kept","version":"1.0.0","values":{"size":"1Gi"},"removedAt":"2026-12-31T23:36:25Z"}'
  creationTimestamp: "2026-12-31T23:36:19Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-7hnqybfisj
  namespace: zaentrum
  resourceVersion: "1192"
  uid: 6ab74943-061c-4bb5-95bc-53abd1de87a2
type: Opaque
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
    zaentrum.io/applied: 4a4cf024a09251e535e3920bca91a1e8f1f7c298294c217f70645eae203ef0f5
    zaentrum.io/owner: 5be1e3bb-f95a-4d80-b00c-45b2e95cff4f/example-data
  creationTimestamp: "2026-12-31T23:36:09Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "1047"
  uid: a2efa9af-415a-4f20-a3fa-f8c6e803aa44
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-a2efa9af-415a-4f20-a3fa-f8c6e803aa44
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
    zaentrum.io/applied: 4046522babe8dc1766199c570f14d9ffa16a4dbee6de19b827c103920ef7dfb8
    zaentrum.io/kept: "true"
    zaentrum.io/kept-revision: '{"chartName":"kept","version":"1.0.0","values":{"size":"1Gi"},"removedAt":"2026-12-31T23:36:25Z"}'
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-31T23:36:21Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1193"
  uid: 691c3aaf-5457-425b-821e-ffac548963c4
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-691c3aaf-5457-425b-821e-ffac548963c4
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
binaryData:
  values.json.gz: H4sIAAAAAAAA/+zFMQ2AMBQFQC9PBiNWyE+YIAE2Umfdaqwqut10f677qzdb9tGPsx4AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAsJm0GAAD//zTPS7kUUgAA
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-31T23:36:33Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-559accccb60f9285-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 2d5d30e5-4f11-42db-bad5-a255f28fda43
  resourceVersion: "1238"
  uid: 3d9acec6-cf66-43cf-9b0f-92f5be492044
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: fd83829fdb301634179c2c0c407a2e806259d00a4c3727eb4dc35609dc8d1557
  creationTimestamp: "2026-12-31T23:37:11Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261231233710-3d991d
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
  resourceVersion: "1546"
  uid: a2ff3313-112c-4478-98bc-184ca269b1b5
spec:
  configuration:
    data:
      compression: gzip
      immediateCheckpoint: true
    destinationPath: s3://backups/zae
    endpointURL: http://127.0.0.1:9
    s3Credentials:
      accessKeyId:
        key: AWS_ACCESS_KEY_ID
        name: s3
      secretAccessKey:
        key: AWS_SECRET_ACCESS_KEY
        name: s3
    wal:
      compression: gzip
  instanceSidecarConfiguration:
    env:
    - name: AWS_REQUEST_CHECKSUM_CALCULATION
      value: when_required
    - name: AWS_RESPONSE_CHECKSUM_VALIDATION
      value: when_required
  retentionPolicy: 30d
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  annotations:
    zaentrum.io/applied: 3b43e1b172cef9fb0fca776a5d956d8d76f5b07c553d8237bedd34d4199f743e
  creationTimestamp: "2026-12-31T23:37:11Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261231233710-3d991d
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 3e9fa12f-4cd3-4f14-8cba-8a115b739c43
  resourceVersion: "1553"
  uid: 017ca935-4e93-4ffb-8ec3-0e763ee34633
spec:
  backupOwnerReference: self
  cluster:
    name: archived
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 3 * * *
  target: primary
---
apiVersion: v1
imagePullSecrets:
- name: own
- name: added
kind: ServiceAccount
metadata:
  annotations:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: '{"instance":"zaentrum/pull-secret","object":"ServiceAccount/zaentrum/shared","paths":{"imagePullSecrets[#fb194d72a6cf1e6f]":{"origin":"added"}}}'
  creationTimestamp: "2026-12-31T23:36:17Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1121"
  uid: 0aa2c84e-d0cd-4edb-9120-7fb242c73d6c
