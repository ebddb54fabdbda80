---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1486"
  uid: 3413ec0c-f751-45b5-96b4-47798442d4b2
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:45Z"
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
  lastTransitionTime: "2027-01-02T01:30:45Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "488"
  uid: a26cb9c7-c2ba-45ad-90a1-f40a9ef8590e
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:37Z"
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
  lastTransitionTime: "2027-01-02T01:30:37Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1485"
  uid: f64a156b-7743-42b7-b5f9-5f3837feda6a
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:59Z"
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
  lastTransitionTime: "2027-01-02T01:30:59Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: external-secrets
  resourceVersion: "914"
  uid: 0517743b-ee99-4830-888b-5507e498404d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:11Z"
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
  lastTransitionTime: "2027-01-02T01:31:11Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "769"
  uid: ce041d3b-0738-46d7-9ee7-8b0f76f83c9a
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:58Z"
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
  lastTransitionTime: "2027-01-02T01:30:58Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1511"
  uid: 83172cf2-835f-475a-abaf-60b620cc619d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:32:40Z"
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
  lastTransitionTime: "2027-01-02T01:32:40Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: redis-operator
  resourceVersion: "719"
  uid: 8cb255d9-d7b7-4567-a6ba-c081d693fb52
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:54Z"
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
  lastTransitionTime: "2027-01-02T01:30:54Z"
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
  creationTimestamp: "2027-01-02T01:30:36Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "909"
  uid: 75f3fe5f-242e-404c-ba21-591edf99a9b7
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:09Z"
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
  lastTransitionTime: "2027-01-02T01:31:09Z"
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
  creationTimestamp: "2027-01-02T01:31:00Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "915"
  uid: 257058ff-085a-4b2e-910f-65753e774600
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
status:
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:11Z"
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
  creationTimestamp: "2027-01-02T01:30:42Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "557"
  uid: 2e186e16-bbae-46c0-b371-9a0455f8e038
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:30:42Z"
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "549"
  uid: 073b40a1-dd2f-45cd-b8c1-184cd604ea78
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:30:42Z"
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "1541"
  uid: 0eed6e44-b4db-46b9-8c51-8323e180cdc2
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
      uid: 23ae2e43-88a6-4f47-b623-e561d9797db3
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T01:30:45Z"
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
    lastTransitionTime: "2027-01-02T01:30:58Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:58Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 23ae2e43-88a6-4f47-b623-e561d9797db3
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "656"
  uid: 7da96e00-d740-40b6-9582-66a65e317e25
spec:
  deletionPolicy: Delete
  mode: managed
status:
  address: find-meilisearch.zaentrum.svc:7700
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
  - lastTransitionTime: "2027-01-02T01:30:42Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:30:49Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:30:49Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:30:49Z"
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
  creationTimestamp: "2027-01-02T01:32:40Z"
  generation: 2
  name: archived-20270102013240-992a9f
  namespace: zaentrum
  resourceVersion: "1526"
  uid: d545ca7e-a2f7-41e8-a189-c333df349c63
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
  - name: archived-20270102013240-992a9f-20270102013241
    phase: Pending
    startedAt: "2027-01-02T01:32:41Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T01:32:39Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1539"
  uid: 4989c767-6ad1-4327-a0e2-ddba716f3c42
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
  address: archived-rw.zaentrum.svc:5432
  applied:
    capabilities:
    - cloudnative-pg
    - plugin-barman-cloud
    mode: managed
    objects:
    - kind: Cluster
      name: archived
      uid: c68d9e07-869c-4334-b90e-5ed1fa3072ec
    ref: Cluster/archived
  backup:
    archive: archived-20270102013240-992a9f
    dueAt: "2027-01-02T03:00:00Z"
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
    lastTransitionTime: "2027-01-02T01:32:39Z"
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
    lastTransitionTime: "2027-01-02T01:32:39Z"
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
    lastTransitionTime: "2027-01-02T01:32:40Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T01:32:40Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:32:41Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:32:41Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:32:40Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2027-01-02T01:32:40Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  databaseName: app
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: c68d9e07-869c-4334-b90e-5ed1fa3072ec
    mode: managed
    objectUID: c68d9e07-869c-4334-b90e-5ed1fa3072ec
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T01:30:41Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "1540"
  uid: 4cde3ca1-abc8-4725-8823-e9ec0db1e266
spec:
  deletionPolicy: Delete
  managed:
    overrides:
      description: Bücher
    storage: 2Gi
  mode: managed
status:
  address: main-rw.zaentrum.svc:5432
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: main
      uid: 5ba273e6-b8f9-421d-bd94-52ac9783722e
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
    lastTransitionTime: "2027-01-02T01:30:45Z"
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
    lastTransitionTime: "2027-01-02T01:30:59Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:31:02Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:31:02Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:31:02Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  databaseName: app
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 5ba273e6-b8f9-421d-bd94-52ac9783722e
    mode: managed
    objectUID: 5ba273e6-b8f9-421d-bd94-52ac9783722e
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "1537"
  uid: d08c269e-3f65-474e-a050-043899a3f847
spec:
  deletionPolicy: Retain
  mode: managed
  type: replication
status:
  address: cache-redis-repl-master.zaentrum.svc:6379
  applied:
    capabilities:
    - redis-operator
    mode: managed
    objects:
    - kind: Secret
      name: cache-redis-repl-auth
    - kind: RedisReplication
      name: cache-redis-repl
      uid: 12625ba9-a8ae-40d6-927b-03aa07e87ec3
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
    lastTransitionTime: "2027-01-02T01:30:45Z"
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
    lastTransitionTime: "2027-01-02T01:30:55Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:55Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T01:30:41Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T01:30:41Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T01:30:41Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 12625ba9-a8ae-40d6-927b-03aa07e87ec3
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
    templates.zaentrum.io/checkpoint: '{"uid":"1262f28a-8aca-4c52-a9c5-a636d31dd15b","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2027-01-02T01:31:41Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1083"
  uid: 1262f28a-8aca-4c52-a9c5-a636d31dd15b
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  appliedObjects:
  - ServiceAccount/zaentrum/shared
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:41Z"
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
  messageRoutine: true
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
    templates.zaentrum.io/checkpoint: '{"uid":"83074b07-67c5-46f8-b60c-2a652caf930b","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T01:30:49Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "761"
  uid: 83074b07-67c5-46f8-b60c-2a652caf930b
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
  - lastTransitionTime: "2027-01-02T01:30:54Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: applied 1 object
  messageRoutine: true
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
    templates.zaentrum.io/checkpoint: '{"uid":"797bbf05-5a6f-4704-b582-506b55a09066","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: bee05b047e36db2d036a454143a583213c3f5acd864da305103c6761778fab1e
  creationTimestamp: "2027-01-02T01:30:53Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 83074b07-67c5-46f8-b60c-2a652caf930b
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "753"
  uid: 797bbf05-5a6f-4704-b582-506b55a09066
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
  appliedObjects:
  - AppProject/argocd/acme
  conditions:
  - lastTransitionTime: "2027-01-02T01:30:56Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: argoproj.io/v1alpha1
    kind: AppProject
  message: applied 1 object
  messageRoutine: true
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
    templates.zaentrum.io/checkpoint: '{"uid":"3da711ff-ab3f-485b-a586-98d907ee6058","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T01:31:00Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "959"
  uid: 3da711ff-ab3f-485b-a586-98d907ee6058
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
  appliedObjects:
  - ConfigMap/zaentrum/zae-vault-skipped-tenants
  - Namespace/zae-vault/acme
  - Namespace/zae-vault/shared
  - SecretEngineMount/zae-vault/acme-kv
  - SecretEngineMount/zae-vault/shared-kv
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:16Z"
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
  messageRoutine: true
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
    templates.zaentrum.io/checkpoint: '{"uid":"ef588141-67fd-43a7-a713-a711c84b4552","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 4bd2d0183a2f814e7574a49ef9b9342bfb54f104f9911ff730114a07b4c71729
  creationTimestamp: "2027-01-02T01:31:16Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 3da711ff-ab3f-485b-a586-98d907ee6058
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "950"
  uid: ef588141-67fd-43a7-a713-a711c84b4552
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
  appliedObjects:
  - AuthEngineMount/zae-vault/acme
  - KubernetesAuthEngineConfig/zae-vault/acme
  chartDigest: sha256:7d51455139e7b1c1458861e12c6f4ac230cfcf69318418bf2b9d4bcfadad6b96
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:19Z"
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
  messageRoutine: true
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
    templates.zaentrum.io/checkpoint: '{"uid":"77b8191f-4e80-4c7a-be51-c10431dea858"}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: a7ef3da9a9834a853c7ad20444043bd5dc6389a87c2390736c16a27a4cf6bcbd
  creationTimestamp: "2027-01-02T01:31:16Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 3da711ff-ab3f-485b-a586-98d907ee6058
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "945"
  uid: 77b8191f-4e80-4c7a-be51-c10431dea858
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
  - lastTransitionTime: "2027-01-02T01:31:18Z"
    message: applied 0 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  message: applied 0 objects
  messageRoutine: true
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
  creationTimestamp: "2027-01-02T01:31:41Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1079"
  uid: d7e0107b-0080-4c75-b7d6-ea810665a359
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
  creationTimestamp: "2027-01-02T01:30:49Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "655"
  uid: f64feae2-1bf9-464e-97fb-f60bc8f10948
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
  creationTimestamp: "2027-01-02T01:30:49Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "710"
  uid: 2062a040-dc43-4071-8a56-790c2a3a6123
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
  creationTimestamp: "2027-01-02T01:31:00Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "805"
  uid: 03229a3b-05dc-46d1-a514-3a4202c0e618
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
  creationTimestamp: "2027-01-02T01:31:00Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "935"
  uid: 9135fa8f-c5e1-4438-88d7-b68e1f6e8d63
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:40545/charts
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
  creationTimestamp: "2027-01-02T01:31:00Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "942"
  uid: ea9c9aac-65c9-4c52-a0a2-50c10ab0e89c
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:40545/charts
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "521"
  uid: 79d94e58-3b5e-497a-9c94-a05e4753b217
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
  creationTimestamp: "2027-01-02T01:30:41Z"
  generation: 1
  name: acme
  resourceVersion: "522"
  uid: 44de45fa-5b70-49e1-b65e-5aae58fc7ccd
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
  creationTimestamp: "2027-01-02T01:32:43Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1535"
  uid: 8f7a2d67-f2b3-4fef-b647-da46f07df151
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:40545/charts/example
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
        ref: oci://127.0.0.1:40545/charts/example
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
      unchanged: true
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: example
      rule: pinned-digest
      text: the image has no digest
      unchanged: true
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: pinned-digest
      text: the image has no digest
      unchanged: true
    - id: guardrail
      index: 3
      list: warnings
      object:
        kind: Deployment
        name: example-worker
      rule: media-writable
      text: can write to the platform's media
      unchanged: true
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
    volumes:
    - name: example-data
      size: 1Gi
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
  - createdAt: "2027-01-02T01:31:24Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T01:31:25Z"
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
    zaentrum.io/request: l4RM_BH40Q-QvhwhMKHl7r5J_xJ2oGfy05aeqgfXN1M.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-9031db0f8b53b497de8bdcc68f5adb21-101765e0d7bed14a-01
  creationTimestamp: "2027-01-02T01:31:22Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "1063"
  uid: 29e42dcc-b1b5-472f-81eb-650de002f96d
spec:
  chart:
    ref: oci://127.0.0.1:40545/charts/example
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
    restartDowntime: true
  - desired: 1
    kind: Deployment
    name: example-worker
    ready: 1
  conditions:
  - lastTransitionTime: "2027-01-02T01:31:26Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T01:31:37Z"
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
      ref: oci://127.0.0.1:40545/charts/example
      version: 1.2.0
    chartName: example
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2027-01-02T01:31:32Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: c96be4e4729a8e1a
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2027-01-02T01:31:36Z"
    name: example-migrate
    run: a8a5834d0452b8cacfcbfbeb9342c635
    startTime: "2027-01-02T01:31:31Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:40545/charts/example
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
        ref: oci://127.0.0.1:40545/charts/example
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
    volumes:
    - name: example-data
      size: 1Gi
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
    ref: oci://127.0.0.1:40545/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2027-01-02T01:31:24Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T01:31:25Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"b2f57f2c-bafe-4ff3-8195-f7d5401d74a2","current":10,"generation":8,"revision":3,"deadline":"2027-01-02T01:37:35Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2027-01-02T01:32:25Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-0e273ff06db3ee9dc451326a09a32c1b-f9e9659ffda72d7e-01
  creationTimestamp: "2027-01-02T01:32:02Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1474"
  uid: b2f57f2c-bafe-4ff3-8195-f7d5401d74a2
spec:
  chart:
    ref: oci://127.0.0.1:40545/charts/notes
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
  - lastTransitionTime: "2027-01-02T01:32:02Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T01:32:37Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40545/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2027-01-02T01:32:36Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40545/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2027-01-02T01:32:28Z"
    renderVersion: 2
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40545/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2027-01-02T01:32:18Z"
    ready: true
    renderVersion: 2
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:40545/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2027-01-02T01:32:10Z"
    ready: true
    renderVersion: 2
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:40545/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T01:32:04Z"
    ready: true
    renderVersion: 2
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-591b4cdedc146302-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:40545/charts/notes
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
        ref: oci://127.0.0.1:40545/charts/notes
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
    ref: oci://127.0.0.1:40545/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T01:30:16Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "383"
  uid: 9e7bf1e1-fa8d-491f-a1a9-e750b70d8cd4
spec:
  hostname: 127.0.0.1:34229
  identity:
    issuer: http://127.0.0.1:41297
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 6eef5d3a1a8d9b07a9bd1647fdf9ff14fe898fd5b80cc13fe008166b171f4b57
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 4989c767-6ad1-4327-a0e2-ddba716f3c42
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:32:40Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1516"
  uid: c68d9e07-869c-4334-b90e-5ed1fa3072ec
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
      barmanObjectName: archived-20270102013240-992a9f
      serverName: archived-20270102013240-992a9f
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
    zaentrum.io/applied: 43356cf84232dc22aaa7961b1e054273978b55c053a722442e12d07c465b862a
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 4cde3ca1-abc8-4725-8823-e9ec0db1e266
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:30:59Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "779"
  uid: 5ba273e6-b8f9-421d-bd94-52ac9783722e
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
    zaentrum.io/applied: 224809346f90952e05a26fddd0f2ba267519d0bb80495f728f260d20f8d37680
  creationTimestamp: "2027-01-02T01:30:56Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 797bbf05-5a6f-4704-b582-506b55a09066
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "745"
  uid: cf5b7ffc-3d83-4550-98c0-bcf2c82352e7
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
    zaentrum.io/owner-uid: 4989c767-6ad1-4327-a0e2-ddba716f3c42
    zaentrum.io/provenance: owned
    zaentrum.io/revision: S4FZWM3XDL3GIT5F5PNLHTPQMZ
  creationTimestamp: "2027-01-02T01:32:40Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1520"
  uid: 88a92445-cdb3-4891-82e5-35e8d3934d32
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: d08c269e-3f65-474e-a050-043899a3f847
    zaentrum.io/provenance: owned
    zaentrum.io/revision: Y6CDNFE3HVEYC4QROOAZ6WYCQE
  creationTimestamp: "2027-01-02T01:30:58Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "768"
  uid: 2c86d707-e466-43db-962f-673f84a78a66
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: d08c269e-3f65-474e-a050-043899a3f847
    zaentrum.io/provenance: owned
    zaentrum.io/revision: AOWVLGKRPFFVKN7GKGQHTA5DQO
  creationTimestamp: "2027-01-02T01:30:57Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "764"
  uid: 1981c96a-748e-4000-b745-2ae59d16d6ec
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 7da96e00-d740-40b6-9582-66a65e317e25
    zaentrum.io/provenance: owned
    zaentrum.io/revision: FPJBVYTZ3JCVK7CDIBT55ITQFN
  creationTimestamp: "2027-01-02T01:30:42Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "558"
  uid: 34c72b8b-897e-453a-ab16-839479a771cd
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 7da96e00-d740-40b6-9582-66a65e317e25
    zaentrum.io/provenance: owned
    zaentrum.io/revision: E3EHPHTMJDOWRYAW5OWXAR3SER
  creationTimestamp: "2027-01-02T01:30:46Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "624"
  uid: 5d0ddb51-091c-4218-aa0c-2af8f3ff47e2
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 4cde3ca1-abc8-4725-8823-e9ec0db1e266
    zaentrum.io/provenance: owned
    zaentrum.io/revision: WOPZQQVOQ57JTP6WCJ6YSMAA6N
  creationTimestamp: "2027-01-02T01:30:59Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "778"
  uid: 8a880413-d9f0-40b2-b5ff-35753c5b906c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:31:00Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "791"
  uid: 9cb3b490-3da9-46d6-9933-0c43959700d8
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzMzT2pPQkwrVnlqZHE1MEJIQ2N4Vi90Z21CakxjWnd4SG9QaGZMVWxoQXdhaEdDUmNJeFQvdCt2aEJOUHNqTjdWZnZETHlEUi9YVi9YN2ZWZWdFY0ZRUllZRWQ1MGk4SVpWUVFWT01NOUFEbHV4SllMMkJIYXlGL1RVakZ5cFlrd0FLbWJ0NzJkYU92bTE5MXd4cm8xclY1TmJvempPdkIzY0NNUUE4dzlDY2RFc0tJN0V5N2hjQTFyU1F0T2JBQTVFSWl4alJjRnBVeUFqMGdKSktOQUJhNGhEajFBTTVRTFZXNkJaRW9RUktwOTFkeUgzbnRTUzNPMlBxVmNhWC9FSEVsRVUvNmxHdTdzdGJldWY1YnF4c3VORjdLalBJVTlBQ3FxSC9CMnBzcUMxYmlIRmk4WWF3SEpDa3FoaVFSd1ByUEpaWEw1cWZuc3M1WmlaS3JGaFZNSmRIbERNaEFTT2pjL1FZbml6TGN6RmprMkpTc2JCMjU2elF4UnkweUQvc3dXS1o0NEdWeHNaUW9HQjZmcUozRjFLNGk5OERnTk5ualFvclluT1RRblRIa3NpWnk3QXhPRmd6enFBck50WUR1TUlzRFA0ZnU1QWhkMXNDcFYwWXJ1NDJDaVlCdUYxZWYwL0Z2ODNZc2R4djk0WnlUMTRTQndlRG5jZ1NuSHNQRk1NTThUK2RzeG1MWHo3QzVicjRXRXhtdHhpV2V6cXFZZXdWMElNT3R6bkFMZjJiWExNMHN3M3o1dXM3VEIzZXhqN21YS1U3UUdYNUc3cVJObk9GVEY5Y1pycUxnd01MTmdzMXpsZis2Z2xOajVIQjVPMStOOC9pTU9ZTE9NQWlEZ3hGdEhwdUkreUkrYy8yU0ZINkxDNVpISy9zT3VoNkxpb2tSVDVmcHJQdStUdWNiWStRVWsyZmtSd3p6UlJXYjF6ZHdHaDZjUWxaeHNieDVwOTlESFBoNkdIaFo0dDdmT0hTY2RyRy9saWtaaUF1ZTBnMFBiQllleXdmbzJNY3U5NEczeDkvS2xKaVRaK3dNNnlTWUtSMVo0dnJIZWNIMmM1TTE1N291MkJPMWIwazdidGFGTDZKZ2NveFdyenBNamRGdVdhWndhdTh4OTQ1UGFabENaNXpPVi9aelBKanBiMzUrTVJGSjRCL25mS0dId1RCZkJkY05ka2R0NHRqS1g4NVgra080c1N0ZjZXS3lmZnl0VE1PTi9ZemJrZm00ckdvVURQUC9oNFhNcnE5R3UyVWxvNDJYUmU1RUQ3OTJYTHMrZWZWOXJVdG5kOFN1LzYzTGR6cGoyRDFVb1RrNS9oamo4dTF6UFBDYnhQbFlyOGNPUzJHb3V0c0R0UEhLOXpWUE5uWWViankySG5pdGVrYUR2S3VGcWtFeW5XV0o2M1B5V3F2RUhUMWdjOVJBNS9yTjVwYTBlaG9Gdzd6ckxUcE9zYW4wWCtqeEFIYTFobzR0dzQzM0RkMGZzckR3QlQ3K1UvWDBXTHl4aGNyNXJhYS83ek8xQjkxL09LNHpUci8zNlRsR2FJNmF4SjFVc2VxTmQvdlFHVXM0bFcvMVBTYnVwSWtjbzRycGM0b0NJNHZNOVExMFptMFVKQlVlZUMxWkRldW42V09EZ3JzOWRpY0dOdGMzaiszMTRkR1pqWnowbDEvQTZiODlzRWVzVVdma2l6clhlUUs1ZXMwcFQ4NUhzU1M3aHEySUJEMVFsZXFFdjczVjlkT3BCd1RPU0lIZUR0c2RaUXBFTGRRd0tQbU9wZ29JTlRKVFQzS2dRbEtlUGlJaFNmMUEyaFhCTlpFL21Yejl6dVhVQTRUdmFWM3lndkJ1cmp6ZXd6bjg5WDdoQXd0VWRaazB1SnNYcHg3WU5ZeXA0LzFwVCtxYUpuOHdUaXMxS29Ra0hKTXVJWTVpcGthZXJCdlNBNEllbFovaFVvVllsY21ZODFJaUZhTFQ1b2dJbDNWVFhOSHlVMEoycUdGU1RVRHoxWHBGY0ZOVDJUb2xsK1RRNVNzSVZqUHpTMTBxYmRTT2JDc1Z3MnU0cEFYNWZFWUJuWlkvdWlQR3l1Y3ZOZDFUUmxKeUx6Qmk2RHdnZDRnSjBqblZlM29tODdFeUJlSjBSNFFTdDkvdmIvbS90RlhaMUpoWTc2ZnBweitZaEZ2K2ZheGEydDdZY3RVTGxyWTZSOXZ5dC9sdWJibW1LZGt0N2ZkcWI3bW9DTzRNQkdFRXk3SzJ0QmRVVlZkNUU1T2FFMG1FRXBLcXV3WEhQMEU0S1YvRlNuUW9tdGJ2VnBhbU9HNzUzNldGcWtwOGVzZnRlNXYvV1g0MXFSakZTRmlhOFlIdU9lc0NTWnpOVVV5WStDc0N2SEY1UTN1Zm1mcXh2NHlzYVJjRzZvZExMaEhscEJhWExTWDV5NW0rZUwyUTlUUmFvSlJZMmhiVUpLVkMxdTFWZnRlRnExQWppRFc0TXZRdE9HMzUrMXVlMGV2dVhxSkNxbGN2ZnlSdytsOEFBQUQvLzZRMC9YLzhDZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:30:43Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798853444"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "593"
  uid: 36ee6654-1d1f-4490-911e-cd949eee1fe0
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUMzZmF5Skk0L2xXMGJPN1paSzd0OEFpWjRQK1pzd2VJRWNLWXhCQkxRa04yUnk5TE1xMUhrQVNJVFA2Zi9YZjZKWFZMQXVPWnVUdTdlL1ptRWlSMVYxZlh1NnVxdnpjQzNiY2IxNDJEYmwvcUd5YzByY1pGd3dzZXc4YjE5OGFqdDRtVC83YnNDSVNaYlRXdUcrMW0rK2ZMWnV1eTJmN1NiRjEzbXRmdnVsZnYzN2U2dlhhbjJkTWFGdzJndi9BRHl3WjJnbDVGLzRqTmpSY2xYaGcwcmh0U0VDYzZBSUlaK2hGOHFYSFJpQk05U2VQR2RTT2Y0cUlSaElrTmYxb0ZzMUNJdzNSajJzTEdqc0xZUzhKTkpuaXhvQU1RN214TE1ETEJzaC8xRkNSWHdzSk9oR2dUUHRsbWNvVS9tc052TG9Sd0kyQThYQjEwTzBnMnFYL2xoVy94SzVkb1hDRU1CRjFJN0VBUGtxdFY4Q1VVVE5jMjEwTGkyblRJK0hvVkNNSkJ0NFhFOWlPZ0o3YUFRUmNLUEF1WGdVQ25XQVdOSHhjTjA5VTNDY1M3YnllNnBTYzYvRHZabjN4dnR2WW14dmhwWG5XdW1oV3NmUXBzb2I5eFFtSDRVZWhIMFdjTWtCRFpHd0x5aFFBODMwdHNTMGhDQkRQKytUOWlBVTRWUjdwcHg0MkxoaDU1Y2o3VnRnM2hBNkc1Ymx3SEtRQVhEYnF1dUhIOWF3NWsvdVBiMmFjdk40dXJaSjlBK05CS0duWW5UcVRodktrcFhkY0k1Z2ZwWTlpVFJKQXUyL3VXSmo0NGtqL0t0SGJ2U1J0MmkzZThmaXFOZDQ0V1RMYkdRM1F3MnUrY1I3VjVpOFlTZ1MrSjhsNGFkcFdsc205cDZsMXF0bWV1NW10YlE1eEhobSttaHRKYmE0dSs5NlhkSFJoK2QydUpvNmF1OUZMSkcvUWU3Nk1ISXhzOG1iN3NXdUtEczF3TXlMejNnWmtOZHFiZis2WXBzK1luSjNRa01Xa3RmZm5KRW5mT1V1bW1SbWVPdnJFN3NhT3BOODVrUEFlR1AwcXRNWVNoMXpMOUdaQ0drM1NwdElEWkdiakx0bnlRdk1FSGFUd0hwdDkxeldEdFNIN1hOUlQ1WUlxakoyMGhPYmZqUWFZcjNTYUxvMmt3QWNWNFVpcDUvVkFUUWNhOTQ0OTJ1cXdCTTVoRlJ2dGRkTHNZOUI0WGcwLzNENjJSTkU1K1p2RlR3QTYyQmhoa21xSkY5aEMrMzRQd2U0WW9yeityODh4U0hnaU81VlFiSWx6OWJHZE5SMWVXanVIM21oek94NU90RG5FejdCNk1qcHd0Mi9KQ1V3ZGJNMFBmZlRLeUFmbjl3VEY5ZVdkMFpwRWw5ako3TVlqTWJPQWE0bjVydGVXMUpFNjZramdIbWo5cUdlUDdWQnJOZ0RVczltRWF6TGFXT25uUzVBa3d4ZDVoT2h4c1RXL3dzNTMxVTlrZnhaWWlRMXlrRUw2bE9vK01kdmZlOUdWZlZ4MUlNMXVLeDZtS3Y1ZkVYaXFKTjQ0bHloQXZ6YW1EMTZncDNiVTBidldHWUw2VnhGbW9LYk9OTko2SDJxS0F4VHlFdDlKdzhINnBQTUR2RTFQY0kzb3dJVzdIOG9IZ2ZhRXBlN0JVWjJDNmhudjlBT0Z3cHNvN1JEZFRNQUdHS0x0bSt5SDk0bzhTVFozdGxzb01vTG1kWDM1cC9MaW9ZYXovZG0wUTJadjRLb2xBaWJjUTdrQUs2WDJwVGdLalBWdFAvZG5XQ09hWjBkN0htanI1Vk5Eamd3Zm53WEJvcmpHV2dabDFuNHgydDJuNnZkZ1E1V3pLMGVmZ0E3TTNKMkZIUEVGeFNIRXF5cjZ1ZENGUHVLWnZiWmZ0KzlUc2dIU1pTUVUvanlldTRWdEFFdmVSMmJsM0pMOEZMSEcwWHFwemQrcHJrZUdQWWwyTmdCbmNlZEp3Y2pCRitXa0s1WUlvSDVRc3NxWisxTEZHODYzZWxsT1RIWGZZUjNTN2hEQU5YV0F1K210bXpRZGI2VDVOL2RZV3lhQmcxalI5OEdRTnBVZ2F1cW5SdVhkdVJkYzFzMzRxRGU4TE9ndG1YY08vUzNYRlNvM09CTXg5QUF4eGZyaGRyTGw1cGVIQVh5b2dsb2J1enZSQmFvbExPQWY2RnN1bXdjRWFUNkpsNXg3eXh0NVNRS2FwZDg1RXZYTjA1WjJEY2RTTnRIWjNhL3F5cUN0eXJJM2grdDlGQ0w5Qjh2TjAwWGZLZklyd1AyekJmNlAxZlNyekNROERmSzg4eDN0RXcrUDVkaEhNdG9iWGYzYnRCVHdEWVBqM0NBOEV2dTJ0TjNqUWxGR21pYjJPNFEwUW5lbEtGOG9QWjZsb1RVMlZuS1h5enJHVWJtUUVzK1pTMmNlUzJNc2tjWlJLTjFBdmZIRHVtL2VPT1o2MERQOGhsc2F6TGVISnhmMTY5RkVTZXg2U1FlTTd4MURsZ3pVY0hDeDEwdFpWRFVqaVpHdUpUaW9OdzIyaE8ycDRKWmg0UzJVMjA5UzVxNG1qNW5JaE9WTzExUnN5ZEloMUFlTGw5NFRITTZQZGExYjRBY25nRnNLNVFmOTlIenJ3bStsaTBOSFZlU2dOdTR4K1FMSUJ5aFQyTjdJSG81YlJtUU5wK0k2K3c4c3ByKzl3Y2oyNGV3OS9rNGFEVUZQMnlUU1loZE5Pb1VlbTZtQnJpT0RKL2hJNmVsc0daajkwSUswV01nUHBZU1RycGo3WVRqdG92eE9qTTBDNjB6eUV6Z1BlaDU3bWoyS3ovUkRQUlRuVzFEbjRyRUMrbW9FVGREQ1F4RWxrK0VnL081cmZ5OGcrOHJKbk9IRGh0N29LNlFyeStJTmpxWDNIRWo4NGx1Z0NDYzR2eW9lcE54Z2FuWGtvaWFNTWpUR1dEeGI4WHJVaXlNK1cwbzAxZFhZbzQxcFg3eHl6TFRlblh2L2J0SlBUN1JycVE4UG5iSkhBaEhwOXlNcVQrVWFIdUVmMmk1eVk0M20zc3BmRFFWTlRKK2xTblhTbDRlUWpoZXZCNzhWUTEwc0FyY2tqUE9xYUlsQTBkWEtBK1Aza0RiS2xQM3FhK3FPV0picGIwd2Z2c1Q1N2wrb0g5NEQzWkxrZitrbGsrUGVFRGdsTTQxYnZIdEsxQ0ZKdEIyWEJJREw4V1d3cGMxNzIraE4zMlN6b0d0dFpFQTlJbmk0MFpZbG9hS2tPb25sbnNyWFUvbnRwRFBuakxsMnFjbE1YZTVtdVJwamV2TzdtMHhqS2d3K1FOaEVjUk42czlUWWdjdW5QOEUxMHNKUUpvM2Y3aVNTU3RZOW13QXkwYU5tV0I4djJiR3NwM1NhaGZiUWZHSTdCM2xKNlRXM1JUMDIvdDdWWWU2amRTeTFFWDN0Z2V0MkRCbVdHTWdQM3l1eko2TWlwUldFZjloMkQwWE5rM0ZyY2NtT3VlUnNQNmF2T1BhUVBBaE1hUDVrdW1yY1ExN0l2WjJZYmJJMm4wRUY3bEhWZFM1MkhSbWNTMlQ2MlhhZCsvTTdNdXBHUjlkcDM5OUVSZlArUnZhL2gyU3gwWk1SdlZGOE9Xb1kvQjZZM0tPelBJWkZuWXdnbnRBSG00Vks5SjN4S2JMYkZJRExVUWF4RC9URWN1R1kydUgxbzlqNmR3WCtNTDFEb044YmVkajQ5TlIxRGtUT3QvZURjUXJtdURqNGFuVUdYdFZHcGpXZG1hL2dPMHJjU3RTY2hQL3F6bHRtWmJ3MzA5eFl3bEFtMk0vQzdqSzRkUkpvM1FEWkVNV1kzdDI4bGYrYWE0MWtMOFRhcm56bS9oNE1YdzhMYjhOQytlVnFxZzRPbDdNSFVuOFZMZGRiVVZRZnkyTlo2R25sUVI5MTVFRmJFQi9EOUIrSzd3TDlubXNxc0xjaHg1WlY4a3J1bE1nSEdVR0xoaHY2WWEzYm1rVDFFTkVaOUl1K1dXM1BKMXVEeGcyUTM2eE1aaXB3c0lXMW4vUkR1NzNuK0VyU2xvQ3lnTnRTRThYbnlQZUxzcHBvOTZiRjhpKzFDTkdaTzU5ajJ6TzJjMDJ0RTl1eUhiOUlJK3dOTGRRTDVHOWt2Um52cGFENklOZlZ1eThBUkdKMTVZb283WXM5QUg5UkZ1Zy9hcEloSFJnVXRHNzRNdE9FZ2hYNnAwZTYycVU0NGcwL29lbG02WTliU2YvOTVVUzhQaW5ja1p3cDlWRkhMakhicjFtejMwcnA5dlVVK04rdWpVbHJyZThzTzFITzlCTzRkc3B0YjFNZnNlOHYyYUdkMjVGaGJkSjhNY1hTd1JQQU82YkpNNHVpQms0TTVEZlRYS2w3RFFWTTUyaXJ6TWNkL25DOVNyQVBhZmNmNE41Y0RoRTUyT3ZUL1dQNGRUZ3BjSCtVblJvYU1kNDRsOW5KODFzQ1UwMks5eitjRmNhSUhwbjJWNlQ3NEZ3WlVodlBjd2NWajFRdlR3dUV2R0FRcWludkdRYVpLd09qSVRVTUViVTJoeGh6WnVPR2dZMEJpR0E0Mm1pTHZpQkdJQkIwMkZITEhFeW9MRjhJQ2haSkJsU0RQRU04SVpXWTg5UzRuak1ub0ExSWUwQkRrMWo2Y2JJMzFIQm9tVFUwZXRFem9sSHFEcGhuSW9INERzV0c3Yk0rQTJibERSdXBTNlhZbHNlZWpkYWt6d0swSkNxcDJyMldJOXc2Y2d3MUNTT01Kc0RxVHlCSWZNTDZ3dzFRRVFiaDE5OWVtTHlPakJlSVhLVUlSSEt4aFAzM3c1VmhUUmdkdDBXV2RmdWUybmo0NDQ1dHo2TDErZXJ0Z0F5elFpWldoVVl6MjRiN2RTelVmQktWZ3djbUFFZU5veEliWTY5eFRnMmswaUpkS0YxU0NJWVVTaFlvTkdueEFHL1o3a2pqYW1jang1ZkhBT1BlNWtETnF4OFNNaDUwOFRnRy9SM1NxUW5xY3czSGVMeFVad3RneUZzVHdVa2F4S2JvdVk0QTlhRXByWjRpanB2WUFVck16ZHcxL0JrNDZqN2xqVnhzb2VzWVpMSC9ENFI0RlI5Qjh6RG9lZk5sSHYxRmo5a3VJQWxHbUttOGh2ZFVhNDhod0J3ZWp2WGN0VVJhaElyYlVDWUJPSU1TSGhwemFnV3NpL002aHdDUE9KelRTeVZyRjJkYnd0VWpiNGJtbDRhQ05hT0VMTXVicGI0blJub09hUU1YVFV0RjhvNzFmNjBvM29JRWFqSi84VzVjTjdqNk1KOUM1ZjFjMi9zOElFckpqVmdYN1J4NWZuSUhEME5jWGNlUnB5cTQ4WGtHN041d3NJUHNxcHpvS0pFTkhYYzRzWDE2WEZRZkJLL3FmSnNyK1VwVmphNXpqbTg2RCtBNDZyZERBbklnSnNCYzdaMElNZUNUWFdWbFhHaGQvRDJYeXhGMUNaWnFQTWVnOUVuckpZUnJPOFQ0dUJoOXl1cXdkanc5V2NMUlI0RERIRlIvY3J6YzBxa1pkZ1dzTDdmUERlMm1VV0Rrc1k4THY0eGtQSThITEhPcERuaDYzU3o4Q3k4NGNCOFJHRTZBOXNjL3pNZXNNQk02aGw3eStoeDB6Q1FVR2pCWndEVWdmdzBFS1pZY0c1ZjdIbTEwTjdyNUJQRDlBdXY0WU9sTWZORFdsZGFpc2lSZ1ArSnRtenRzY2pzcTg5d0NOdkNaSE8wWWJPOWtrb0llQ0FOSTRLUWNuMm5lTG5ZUFc4ekYwV0ZrOVBRSXZkYUNsYlBCSlV6WG9QTHFhZU84c3NTSHJXc3ErS2RNOUUwZHBIbFFaRHpKZDFTSkRsQU1vMTdGdXkrMkdMWlQ5bFhjNHVoZzBqWXh4Vkluc215N3k0RUJrQkhPZ2RTWTRrTEd1eUNsR2h4MTFXcDRzZGRZMDJrMnZqcTZnREZvcXN5ZE5uUjF5UFlma0NBYzNrUUVUWUtweVpFTGVIMDUycGcvYXVySUhHam9jQVFmdU9SZVE1WEdBYUt4SmJidFdIc0FvZUhGL3lHWDdINkNKT3Y0MjJxMEkyaDNQMlFsbDUvUlA4VU13MjJsS1dXN1FRSGg0NUFCbFkram12OGlRUm9aRWtQeDg1TnM4a2xoRUlGQTB5Sk9HNzRpUitvQzlkMlcweHQ1djg5WU1aT2hSSXFRWGdyRUxYaWdZRTJnczZROVdablRrSFZUZVNnZkNPWTlNenVQdDhvSnJ2TXVWM2FQYUlzSjBVR3dnVkY2amhGV3k3RmpNUmc5Nmp6SVJVR01ObVA3azhNa2JHSmloZDQ3VkhqV1hiZGNxMWlnWFVjTmhrNGxDRHRCM2tqYzVCZ3NYUVZBSmdWdStuQzBEOUR6VzFWbHpPaHgwbHVyOFNSOGR3VTJiajREVGNhQ1JTVTQ0RVJ4TGRiRExuYUh4ak1JRXZYWVBqNE5Pc21KcGJMbVdPQXRWeGlnK2NXcGNFaWpOWkhvaW1nZUZGNDc2dUdzZE95OG9zb3JvazNpblVBRXRLUU42UEkxd2d1UXM0NzVLbDFQb3BJbGdiUHE5bGpuT2FXS3RxeEpyak5jTDJ6OVBjOC9EejU2aWoxdTljK2lpUkljb1FndU5IMTNwUGhsamVjMmZzbG9aY3Q3dzZmeVROZXg3T05Jc09WT0tieFNKc3pKZG5ZUFRlNURMQzliNEp4RklmT3FCamZnNzU3NjlCMHVsMnpLSGcxUlQ1RFZVZUxvb1ErR09hUkRTakRjQWNKMzJZbkJZdGtlKzV2ZGlkRHFRWVlNYks4VXFqNkcxZFFhWjBRNVRYZWtkMndmWEhET240cTBxajJ0dEdlSzFaWW9vWXlLR3pnTGtoZWtRS3Y4OXNFVFpxc3EyTXpJNmZMbXRxVkt1ZEd0b0VQRUk0ayt2R3hrNWJBVXRFRjdmbVdPNFRtVHMxY2tNa2lFaTE4bW5JMG9tLzF0SjA1UmovRVh1QUZUamtRdFZueG5JQ1QzaldTcjduUzdlRkdjOW84S2QrL3RkU3h4NnFUMWpJR2Y3T0o3WWpReC9Eb3pnM3JuejZEbm9FWmR4bkZEVGpEMWZ5RFIxMU5MVkNZQW1KM0k3R1hQWGJsTTNrM09yWXRaYytrVENOOVRrbVM0R1AxTXpXVmVnVnJjeTRnNStOTnBkWDFmTXM3K25rdlVrbk95NWI3MTF3TVFVMzNIbWZMNisvQ3hsVjdnNDZDd05tM21FUXl2dWx0R1JtK1pZcG1kbnBURXQxL1RoL3BneDBvSi9KQVRDdUFOeVFjOFRmSTdmUmZEcXdXeHJBTWo1em50cENMbFliaTRWS0JGdTB0TFpOWTFIUDlueUxyWDlFVENDZVdZcExSUHpSQTV2Z0VNVDFwYkp2M2t2alhjc3ZpUE5PMEtmVkJ1UXN5K1VCN05HSnZSaHVyWUFsT0FuWXZrb3BtdWdjMVk1dFliOVppVXN5T3pGc1hGTmNaUkJmcC82Y0EydG5ZSGRROFlFeG03ZGRORk0vdEx3MUgyVTVEa095T1ZsejBxcm9VTzRucWxLSmVUOS95SFpjWDgyRC9OVzg2NDRVMEt1R2FRL3VWY3pqNHREdnJPUE5IeDZ0cXppM05ZNTFWcG53MnUyNWFZRnRYam4yVzl5V0FsK3EyRVN0SCtEYU5tTzYwS25sVHhGS2NCaExOT1RTcTVtTlFRQmNhS3BkNVU1V2JlT2dYRnJ0YnZBZEVLSERiUGtaNGVIMERFNlZnb3R4WkpiaUhNSUQ2WHd6SkJZQmVOQnJDc3pLbDlpYVZqN1hvWnlGdHVnYVhRbUVkWWZ5SlB6VDRXdUg2ajFQOEk1aGJvNjM1bytBT2pzY0JIaGMwWVNjb0tXVUZWR3NQOXJPb2JZQ3lEOXdYZnJubXVxQzViWnpsbDJKZ0RaQVBWNEJKb0lTdDhQRWsxcGVSQjM5TG5SK1pONEZDMWc5Y01Tak5pYk1zVjl0R3hqSzl3OEFpOWRFL1NpREJFOEVmMTdZS3pGOCtBWW8veWtNMkVlUGVHY2xRL2Y2bUJoODFOSnJrS2dxZmQxWThkRzI2cDd6b1EydFVoVFRmNWJNVDhYSk04dCtQZlNPNWkya0tmclYzRUphVVB5ZG80VWxHbU9lZWJ2dDBnMndEMGFZbTlaYS9lYXVRNzRFanFQWk85dzlLTXI2c29lOHYxWVV5SFBFNTNWbVFGckRDMXY2L0NjbmlyMGJqK2RZeDJYenRIUjJzVEhZL2VLWTZ4bnhtcjgrSHJSMk9vZ3RlUEc5ZmVHSGdSaG9pZGVHSHplMkkvZVBzK0haM1AwR3hjMFNSNStBVUM0RzRaQnNnbkJaNkFIOW96bXRqZXVIM1VRMnhmNEZaSWVQNmYxQWg2Y2tMd1FGSjhVNmZleHZkbmFtOFoxdzAyU0tMNSsrM2FkR3ZZbXNLR3RUNHNMNHEySjB2bng5QUMrL3AwYmpZemptWGJmTk1NMFNFZ0JScEZVLytPaTRRV0o3V3pRcW9kaDhPZzVhRjFzVmo1TzNBOGplNk1uNGVZcVR2UzFudGliS3pQMDMyNWJocDNvcmNaRlkrMEZGcXFtS0E5M1VmZ3RjSnhMT3RDbHlUNm5NUHNwU0x6TDBxdU5pOGJHeHJVUmpXc1dZandFV2tlMDhiWWVzQjBiYll5ekNkTW9ibHovK3BVWkh2Njc4VjhRazVlTmk4Wi9oWkVkeEs3M21NQi9FS1MrZ244MzlTaE9nWDBaWjNGaSs2OGFYOUh3YUFmaDJDWkk0OFRlekFsRUE2Q2JhK0RGQ1o2dDlGUnh2Y1F1bnVhd0hQbTY4cHo5bml5cmNkMzRxVUQ0VDRpSXcrQWpxbkQ1bkc2Y2d2YVlpaE04Zkp3RnB1SUZWcmhEUC95NGFNU20vdmdZQXNzTDBNYjdvV1dqNm81K3pnc1F1ZkE3K05oemduQmpqendiV0FpWnRJTGs2dEVMZE9BZDdFME1pUzZ5emF0TkNPejQxNSsrWGozdGtpL2gyZzdpeHRjTE9uNmNiRHd6Z1NQam5ZNy9BTkYxQ2h4OFFTODNMaHErN1JzUWh1dnZQeGhjVG5YREJtaFdacENFZnNOUUZnV0dZcTV4M1REVE9Bbjl4ZytFS3RmMlVTQVhSZTZsdGRtZWhaclNjcVduMEpGOHQybU4rKytuV1E5Rmo2ZnE3RWtYNVdTNTZHNU4zOXhxNDRtckJmZkozVWR6bTMrWFNURlNEOEc4YTRvUDNpZXY3OUZJdU9RaEY4TmJLdk8xamxXV2E0d0dtZEVaQURPWVE5UEIrK1FOL0NXS3N1TjNHWFBTdzJLZFRjdVh2T213N3pGcE9MRTBuQndKbHFGbnRhZWRXT3hUZHhLOVZ3cjRvTitLa3ora1FwRHE5RlFLNTNpeU5VVTVzMFNvVHFUMzBqZ21xbW5DWlFoQXZOcjVLVW5mczhaZ3B5Mms5OUp3UWs3TjdyMXBZUnE4QkZmNG00QTU2WGdLSFNXYjFLUm1vdld3cmdoZEJ4bWpNcy9Qbk1vUHFxbWphRjJadERaOTJVZTA0OTF0U2VsQ1JFeUlMUTdtVFhwVHp2VGg0WUJ6c2JSamR1YVpyblFEalBPQmE2RXlvSGZvbVFyaVpMbG92YjhiTnJ1cUd1K21INWVIeDhXOXg1ek9VSGV5bUpOSjZlUFhOV25hNmdCZ3VpY3A4VU5DeS9pNXE0bHp2QlovRkQrVTkxdkU2ZHZzM2xWcGwwOVZoTFJMVGpmajB1bE9YSjhlTmJHNDhZL1NISGxPWFhXME44ejZjS2tHcFd0Z0JISkNhQ1VQb0UrNXRMTUtQQWNKdE1yN21KdkpKUnFuZUQ4bUQ5Z3hUdU9ZWDk4THh1Vm91b3RQWHZIK1M3NmNXa3FUN0Urdlk2QlVTNHdYYXVwajJzdE5UazlWbTNIVkJQNERzRC9QLyt6NFVQN3NOSFhTdEIrd1cwbjJsZDIvbHRuTzRRK0lhM3dFM2o2VWVXdTRSaWdMbDhyK25vNnZGMk16UERIS1RIL1V4YklTbjA0L1ExZUpyblR2TktVYldLSUQ5MmZQWjNYZy94VzhXdlB2Y1FudUV2LzhVVmt4QmMzTnRKVzRVelhjVGI4QTZ6YTc5eDRYSE0xUXZvVDd4dTRSS2preWZCUHhoeW1PbXBZb1o0YUhudGxLOHlaUlFNdTRYN1QwWEM0dHdyVVVsTmJCSHFxY0l6ZHhWa3dGeHByTW1aZmh4SE9OcVhLVDJFLzk1Tk9pYTkxbUg2TFByVGhSUi9zT3hORmtPR0ZPNWFtYmtxOEZ5cC9JZ3U2S1lnR0NxOXV6K2ZJWjJxUGxNWXo4TGNKRGNLNVJYRHF3Zlpsc0xCMzJvbjJlUUhzQTdhWDBORzNqTWllZHV0WWRpcnZ1b2JLZlBqa0F6U3IwNHByQnhMV3gvSXhRdURVN1RWT0dBdEl2b3B4cW5Ya0k4WENudGs3dXdaRVEvUDhKM1labENSc2llOWtlOHVuT0wrVFZyRVg0ZjUycWkzaXJ0QWtmeUpqdVM3b05sd2lkbG5lN3BUcEhwVXZvR2VnaU9hREt5V0FxUjRXczhhcXlwamdjSi9hUE44ODBaWWw0UjhwNkpHVWRrREJHTHlhMlFLMGQ5WmZhWVdmQ2NZbys2OHVteitBM0hPNWxjSldIdWY4RzJ1YkN1TWcvUUJtenhQOVlLdnZZNkZoNUtQdEIzTHVHTDMvNncvWTFQOThadU5xN1MxK09xM29tRHplL2lEZjA4YnhwanUrZzMyZW9ZRythV1ZTckk4OVpkMWtmTGYzZTFoQmwxL0FxOUlkRHFLMzhRSGxSQ2l1ZkhPdWtudUlQd3Y4RytrR1p0OC9TQUgzdnBBNW43ZFgxS0xiYW95Nng5ejRiYXpZN0Y4dGdldGl2RnNlY2pDK1VIMDM5eitPazFKSUFyMjBXUS85RFV5ZUxYRi9JVnFpcmM0QVRudEE2bjRxUzBEeXBhR2lJb3ljZEp3MWhQY3JvZCtZOVZSZWg3ZnJzZTVYeDBORmF5NG9NZjc2MU9uZjQyM2IzaGlSaTNGdnFKSGlwL3FJMjRBTUtuZCtkSTNOekhXTm1GZjZwd3d1MzNqUEdaNU5VcXZ6ZTNyZk16aHlZb0xCZjcvMjl1MnpqSktCemRBK2JDRmExb3hpNUp4ZHp5RzBYMms3LzBqbiswbldnMk5CTWhUYUQwYkZlNEV1ZG50T0M5cFRZNjBoQnhmZXVWdDFVNXB4c0RaVDA5TzZaK0FpT2EvMWRNaExaamVYMkNJREZiK0VINTM3cWpvOURHTzM1UzJJZXRJMEU1bk1rTHlmTm12aEdwWlhFUy9uMWxJN1MydnZ0MGgvRjFYMmorTWJmRTU3MFNyVEI3aGRObW51WlBWell2eUZ2RzBkRzRjdXUzM0syc1Uvc2poZmF4Y1Y0alA4cHQzNitHKzdhZDJycitId0I0NFA5K2ZoRUJTNXAwZnFudW9qWEhIOHh2bnBGaHJPMmlEckpsdXFhaTkwaXZWVWJQMzAyWnZYeXVHOHRUMkcvRk9NRWx6dXI1VytlalZPUk9OTHdqL3RYdDZENXJlcFQ5WE9ZWGhiSGdmNVUrSTMzcTliZlNKeUZyVUk1eVcrNUxQMmZqOGRqWHhLZklUenBvcnkybEQzeGhlY3Rtb0Q3UXBuSCtxZXNiTU0yTmFiM3RhWjB1elZ5N2JCc3UwQWJvemp2Uy9mWVZNZm10OC9aYnFzdTRsQWFKc1pVM3B0V0ZyNmREbnZXYlFaK25vMmIxZmdYdTg0WDhlaTdVQjN0MTdlWmE2ckRycW1LOTV2Ykx6MURGMXNIZGJHdTg5dWJ1dElDaXQ5TFg3NjI1Z2JGd1ZxMThZQmtxWFJiUzJYL3hWYTZUeWQxYmRtR0txVnNuR1ZyVU5pQ3U1TXh3RDhmeDhydDc1ZkR4ZGdVUEw5MHUxL2FTeVNQN0t3YXc2dmdBOUxuRU1xREN0OVV6eC9xMzh2dFlET2JXRVh4QkVyZDdRMkQ1bTNqb3ZIb0FiNy9IdnJoYmFSdjdDQzVjc0xFci9RSUczNzRKbzBtQVBYd0NPNGNvOTBGa2pnTGRXVy9sc1lEcHEvSGZTcmRvRktzelBSN21TUzZ3UFJSZjdPdE9iNXpVSCttb25xaDZNZWtnQXorYm8vdlVZOGRvOTJON1FYSjFGZnVjUSt1OGNBMU96T2dEUWRidzN2bjNIcTlvcThITFJWRnRmNzkxQlJIR1VRWVJnUXFVL1oxeFdSTDF2TytkWXUyM0VXVk8wVWZQZnIra2I1M2ZXL2FsdE9sTW9taHNtSDdsVTFLWldXZm5wbzR0MmJvQnBwNjcwd0RMZ2N4UFJMQWhBcjlDVzYwMmFRSHZqaDNOQy9mSEE1UTFjYnRvaEtJTHZVNTdHNnRZVDlFd2NnYmNFRE1xL1k5WE1wWmxJbmRNcVhYUmUreFNWTVhINXpGRVJocHZ5eTRMck16QU11c1c4MXJMSldZNFJMM2QwNmgrSS8yQThtV1NqZlFGdjIxaGd4aHJreTlVcTNFQktFci9kdHdHYm1MbE1SQ1JYMGZZaDFYVDRTYUNBSnBPUGVSVVRzY1lBZW9ncHN6ZXJOVjl5dmw5K1VkTUxOQllxRTJCUk1naVRka0xaSXpFYlZJVS9ibFBlRDdqS0FxSWx5YWV3N01mUGs3aHdmU2l3TWFIL09KbWJFR0J5N1o1K0VnWmNQK0tES0cvUkN1eVFqbVBuUjZudG5yZEtMbVBkVlFFc0JTQWFrazlsSmp2SWF3cEZPRmxtc1NwZGU1ODRwMVZYQmV3Y2V4WGhpMEpVWGhmS0QrSDJ2TVY2V1dEcVJuWUpsdmkzR3czQ050SzF3RGxYNXFyaUVDSkkrSWNlWm9xZ2JnTTgxRGxUU1pobnRVcGtiRzVUd2oramVVVVhQWmRoeGRoWExOY25XbGU3Q0d2RHpMeTdESGpNSXF0WjlBdUIxTjRINi8rMExHbkVKSERQS1VtdnpNVkpzVWE3bTVjUXdGSEpBaG9OdzdSbWZRbktKOXNZQUY1Zk5pOEtTTEFOSlYwMmgvaUtXeEZlcktMSlNnVWcza2c2YmVRYmhUYVRUYjZPcGdoK2dHdCtDZzh0OVpraFlWR3VudEpvbWd5ZlpGTGJlaTRIbVo3aFVwTWVkbFFWbXVGMVdWZkx1SFhMYVRkaVJRTDBBRDBGMzZlNkRkSk1CZTlEMXl5T2Jsc3BtcGl5a255eUM1TWl6S2pxdjluZm9PbHJlOWpQYUt6T3M3YUkvSUltQVpGWHlJU3RWemZYTzg3K3phdWNYVm04WGFoaE5pY0V0UmxXZm5qMWluellBMXJPQ1lxNk1nL2RKS09EL1NHNUxSZFpSR3l6cXRWRXJOd29YaFdHQWRYUU1EOTI3ZTJnVHRJYXFCQ0xFdTdSWjFDSXUraHcrSTk3aFBMdE5yRkZmVXJSbmJvRnVUVk1MSlhLWlhrZXVhVFVRblpkemxjTjB1K2lHUnFlRlN2WE1tT0grWG5lOVk2NGE2L1NyNjJhSjlRNzEweXpJdzE0bU04VW43RFVIWWtYNTU4T1ZBVTkwWnFrZ2M5bE5wT0U5cFBRYVNIeVJQR1BMLzV3VjEya295ZzVNZkRKd29yNTJCdGJZbER1YW5TYWwxVFY2MWl2WUU0d3JWT1N5T3pWZVM2V1Y1UnZ1K0RydE1QNjNKWVZva09iSDZBT01BdGJGZzZhZWI0NGJ0ODVUM2J6MUNBNWhlOHo1alJWL1NJMnVaaUZ6cmtBTkQweXdmUUR1Q2Y2K1dwcmx4c2QyQjVTYkMreTBabC9hNlBjWVg1OXFZVERWeHVhVkRrUmV1M2pFMVYwM2FiODQxeG9OdytlWG05bVNkVjdXdUtHOE5oWG9JNW41R29ZT2dEYWtyM2ZaUzJVY2FxU3VhRGdlZXBkN2pYbWhZbDNIUGtSNXF5N0dXK3c3bDNwTDNLZExGNGloZHRoOEttYlRJK1d0clFwc1IwY1llR0Y1QkI3T25PeWpUTTJqcjJUY3RWS2txaVFOOENONXFmVkNIWFdPNjZGcVB3NVk1OWZ1VS9pUEtQMmJiZGUrZUh0cG1SMDdLL0txeC9GbDU5bXd2MTVON1JLckFvZE9QMjFRVk5WYkZkNHUrWjdWSG1ZRURFd3pOdmJ4bDBHUkkrL1IybnpTRzkwcDFZaHcvZjZxMjM2QzJSbjFOVW80anRpTDhoVzFPQ0x4WTM4eDU1NXNaWDIvTFhUTkQvZGxKSDhDaVBRWmJRMVcybGV2YWZkaFpVUlBGNExpdVJRNVRLMUpiRDFhUEYyd0hlUnFwMXBhOFk3NURiZnNnWnM2aXRxT3lEcllHUzh4OVpESi92YTF6cit3N1N4VlUrOXdqT2kzc3M0b01MZm53dHlmYUNmSDZZcjdSMUhVc0RlZUZQWWZiRytXd01XMlN5dTJZU0w5VXVRdm5JUHVHZkl2Ymw4UVBFQjlCM1FKMVlTR2JLMnVzcGVHYWV0M2F2c2xNdjhjZ3IzOHQ5eGN0RWxlUlRzTCtVSjNmT1NIOWxEay9uTlRWU1Y3ZjA1UTVxbjlDL2ppVE1Gcm5pNUtlNm9WUDdyZGNFL3JDd3pYbm14ckthSWY4ZE1TSDl4UUdiRDloZWNqQTMwUTExY3YycU1uOVBuUkpxeVZDUjZqdFd5K0djbHRDK29UQVgvREZCNlp2N1FmVWhrd2R1TlRlcjJuajU5VFlMcmtkTVNscXQ1aDZKMnlqTER2cnF0NmtzdllRa2w2NGVldERaR2NhL29laXRuSDNySzNFZFJvZ2dUNXlmOG5aa2I2YjBjNGM1Ukk2bFc2STU0Nm9aWDRnWGJTQmphdm1JbXU0Yzh3MjZyanRFcS9aMWNUZXpvSmVTOTR6NGQ0eHhCN3hLS0VITjhnMEtNazY4Z0ZDYjQxUjJndmZmVDN2WFlPalFXWFBvMmlHeUZsekZhM05XUER0TzlUWkYwZkpUTTV5SGpoY2l2MGlYaStIN0xkOGhLSW1Rb0tpWnpsTTFEdFFiM0NFRTNvTzRvMHp2K2wra1VSeWxNakJkckpUTHRlMEVoOXZFRW1XZS8rYXF5czdLRVdoZDQ0MTFtam41Wkp0dFBQeTVsQzBjWnlvYlUxdk1EQjlheXZkekc0bW5UdFVPY3ZzbVhmc3BvYkpHRFZWd2hIUGtwWEszblFoQllYMmtMd0I3VDF6ME5RNXRLQUQxRTIydEs5TTFUTDhIczdqU2NNNXRtNUx6VFFwN0hCZFN3WFJaaXFKdlVSWDU4MXlveStOVnE1bVJCT0tvME9laXBXUi9pZnFQTVRSTVQ1Q3cwVFV3cVU2bTJycU9zZkJXYWtjSGs4L3BhYWllRzE4MlVHUkZ2UXdpWmZLYkVNamlMZEVhaGRkb2VuUlo5Kzc1Ym85Uzk4a2J4MGRqWnFWYjlLb3BDa1ZhVHRmeWhIWWN0cUhWNTh5dytQZ2pMUWE3N3gwcG5OeGRTUTZYTm5ENmRFT3d2UTVvWmxuT3ZNU3VlWFNKcTk1NU82RzZaWmM5bUNybmhrYXE5d0ZodSsxVSs5eDNhdURYVjV0M2ovWndhR1FKeFdybzZaelF4WG11djVENVk3MWJJZU5WRnZrRVoyU0I4L0lpT0ZrYTNndDB2UG5JVEhIcUFPNmR3dTlFaFE5b0wzSytHYWVlZGVTMHgwdnlMZ0F6ckV6MnZ0bzJWbS9sMjU2bVNtNnJsRjRRL2wrb3BPT1ErR2xGZzB6Y1JSL091eXZTZW9EMm10S0w4VU5ITVdKeHFQYUxOK1drbjk3N01ZT3pLZFdaSW5PR1pFMzZPSHlEWkFMdlBDUlZjN1NINVBVMmFmY2F6dTIxelFWdUxyUGxXYW94MjRscVd0SVdkTndzTG9PUjJuVjQ0aDBqM2pQZGxPcHMySXJlZ1ovVitzdElqd1VsaGk5YllKWWtrd1VLZmVJOEcwcHVpSWZPSytJeHp2OW51cWNIbDhTMUhTa29COWovUnUrcjhEd0pTcnhMZlNra1ZXY0dlMDl3UDNYRUEvSFJjY2YrdmZDbG5wVW05dGJiK2ZnbEdiVHEzaE9YRis5QXFlc1pWdWNkQmF5anVDYTZlSi9MSnJGajJ1MVFWUEhwMFpQeXlLaXRXWnVBL0FzRkZtOUswZXNrRXkremVVSzZ3VVVKV0ZIdmxsWDZJRTl3YnVoSjR6UU84Qk5kMW1QakhvUEovWTZyZlZLMGFrTWMxTVI2bkNQYkdCMzJYWWNFb1dDTnVVVzJvdjNyWmxDYWN0ZVFIdTdDOUJOR3ZqVUNaMnlmQ0pSYkVSYnFKdUs3RU1ldGNRUGxEZHl1N3JzVVNLZDJKR29UWnppS1BlRGMxdndiWlNmZkE0SGp1VDNuZHZ4UE5PVkp1NjhBKzFKYU0rMkg1emxhTzlJNHNCVXhYNGtpWDF2T1Z4SFJOZm16Wk54R25iNG5wdytocm80T3VTbHlhZ240UjU4OGlTaWo2dncxcC9HZ3RUeVI3R3UzRHVJVHBBUE1DQ3BYSDB3ZlhKMjVwY1FuY0NSRTBvUDR3NStQL0lNMUc4T3lsaDNhNm1RVG51dHBiOEhWSGFoVGo4ZGxPSFFvamNTNWRFaE1iK1phRWZYaUhySlBZVUlyMlJQaXB1NG51VTEwZ0dvRXlQdjFoSkhrUkhjT1pLM3d4Mi91QnVEK0gyWmV1aS9FWG12Umo0ZmF3WmNEOHZ6bm1Wc0o0a1hPUEVKMXhJZm5tSjEzRS81aGtUa3NGRjB0L2hpc0lsclpieGFMeHp6SFVrS21UV056Z1RnRm9ZUE9EQXh4cGVna1Q2dlJ5L3dZdWJtZ3hUVlFGRlRVMTBTSk9veXJrck40UWdPY3NIdlVMVkNuaVJ5eEl3cEIwZll3RUYrWVFhY213Wm92ZUxnc3U2Z3ZwWWRQRWlXclJZMDZaZitnNk9wcnJ2c3pHTjdNVEJ4a0UwMkpjd2lwdVRqYkdWMUtNV29TUnBsbHdVTldDRjE4ODZxSE5EWEJVSFFieEJXcmhleVBiNTNKSkJZYlBJSEhXTWlrdXhWRkl4aVRXU0NoNVA0WXBJYW9DbUhEbmZucFBLd2ZDbk1jZndzRi9pU0llSUduWUdIbW90aGN2YkthU25LVFVOOEFNcVpldHczQ0EralRHTVB3M0UyWUNoNWJJaEJBbVlyQnRxbzZWR2FtNGhReEU1SWYzV0o0TE5aTzBmZVRoYXZ4NnRjZEVsRENZd0pqYXNaODhxa3J1VDExOUFOcWU0THYvZmNQS2hSVzZ0VHVJcTE4NURuSmx5YmEvcG03UnE0dzVFS25FVy9hSXpQV242cDM3YzZXaVk0eTJtMDl2RHpQc1hKVVAxdzJSNGxtckovV3FvektrdWdHRzRaQWFUSlBZRHF6bEs2a1ZuUXd2RUFZeVhoNWZrRGV1Ynl6RHpiczVxd2dFTmZsWUJza1lucVRBTXNjeUc4WnVsd3VjZ2M3YWZrc0tGNnVFMUNVVFJBcm5sOWowa084clJGbnpTaGdxNzRRL3JwNHdDMXlZWmp3em1zTmpSMysyRnhmMENYMFBjNitvUDR5TE9iaitHam1qQ1h6M20rSE9FUzNlaDZqc3NMNnFMZ1E2VWNuK1VrQVA2QW1sd3dxdVVYaWZMaHZ6TE9vWGxGekpPVzRTY3BDdThSMTVYZ2ZnOTVHcHJDeU1YMGpzTjcvdUVEMDNBc1dKZDBMY2V6QlozbXJjNFJIQjRPRWN4RFZyWlJ1dVF5cFQwVXRuV25hdGU2emVZT2xDT2t4YkszNUp2MWRhV1J2UGlDTHdObXZ5OEg4WUc1S1BaQzhtNitsVU9zSlJ5LzU4eDVYL2FSQ1pvTlRQaXRPcFIrbHNhbzFiSnJlQU80OWlZeTQ5VXphS1NjQU1IYU1rd1Y5UW44TW5RL28wa0NmbkU1ckVzT0JQT3FoengwV0VwTzVBNkhpd1RDWTdvS0o3NUNlcEs4TGgyYjAxTzNJbXFLK3E3Z00zb2cwMGVoSGlaRDNWbU91a3puaG5lbyttR0pxaHB3bS93bHZ2ejFmckdnSmo4NkF2Q2dTY3pTYnlrc25jdTd2QlUzMmd2MmdtMUtnMUpLcXZ1ZlhRUHpYb2xHajFkeXNHdVIvQnVIWE01NHNKQnRQRHBJb3hsWWRpYUFDMmVlb0kyODJzTTd2b2RNUWk0S2MwNlJuVWtxMEx4K1NBLzg2SDBrZlBWRzM5UEdja1lyYjB1VkIraHd6d2hrMXhqaDZqcFV6YzQzV1BTcWwvZ3hvZUhncm16cnJ2TTFZWnVjM2lmelY5RW9xVkpaT3hLVk1WNC9STTBHVmNlWmpFa2xiSFppZnowWGgzUTZlMVI1Y3Jzb3lTSWNha0V1b1NiS3FiMlEvakxheE4zSTV1Z3lPeFFteGJJTDhqZHFpbXV6K09NcllHcm9ORTVxcWx3NnQwOGY0bW1ydWJsVjQrWmphVzJhRDlyYVl2QmsrcjFjdDVRVHMvL00rbGhhTzJOOWEwc2wzZEM4Mm4weXRXRWNxc011L0cvMHVaV0VoanF6YnZGeEg4ZUh6THpRL1gvUzBZV2svYjMrOFc1bi9JWDdaNGtnMGVSb2EvaVYvY05Kek1FOE1oUlpSMGV6WHQrVDVmbEhkSFJJMWx3ckx4ZUphV1c5T3AySWVGVWFvL2tjZXVYQXMwbjBxTXBuVjhCVTVuRlM5U29ONTlTT2o1NnhUVkpER2FXV01vb2ZrSC9BSjhzWDNRNGt5cWZIYmVYQzV5TEo1TWlQb3JydHhiTG5SREw5UzRvS3pzWURieHNQWE9LSGVzaTN3RFl4UFVJNDZTODhVekJBNGFueFdjKzF5V2k0cWJBWEplOGRsOFRQeU0vMFhEc05IMlBjNFhBWlUyWDFVbjlvbW9VT1RZeTMyaWdWZ1RrZXhsZHFtTm5BV3lxekRUMVNnZnhndEJOZ2VEczhQOUlic3lacEZwemZ2NGhsTm80NWtYc1hTNmtLbFNQZEhOOGwvaVgwVXRLWlFINjRSeGVjVWwyenJrL0tZWTZkcUkyS2o1M29kNVRXY3Q5bVhmZ1YzUEZteXdod3NuZ2hPM09hT1NNNW1QRkxTRk53Vms5V0t0Mjh1aUllcGdMUE82UG9odkczVUdLbmdvN3dLNDJQUzhkaTBONW5xdVI0ZWZLOEwvbExUZGlUdEJrOUh2VzhtVzJOUUFObU1EOUlOL2xWczRHWkRSNlk2eW9nWkxpdmtDaXZxOWRTekxmc2xiL2trQVFsQ3RRY0dLZlN6V1FMS1ZwVDNhYW1kQThZRzROd3FXcm9xbTFkdmNQWERpOUtwWFQ1ZFJHMXBYVDU3YWg4bVJtS1ZOSm4zS1ZFOURycWt2WDV3cEtPZmpuVnVWeXVzTDMxQmcrUUc4M08zTFhHa0RKR2F3M2lDYVVRajlhR0FsSW8rVXgvaFBzYWlpTzR3emhxaktRRXZsNVpKb2RwWDBocVc2bGNoWk9zUmJvWjFjdzBPV1dDVzlJSFJZblJ0SlNHalMxcWZLMjRoc3V3TU53ZW0xWkhwZlc3VXZrSkdqT3FpYnB4NVhLazlKQmF2TExabGpNNGZuNTROcHlNQzA4dkw2R0xwQ0d4Z0U5RVc2bmtvUm9JSDA2QXRKQXNSeUpyNUhDU0w4c3FldC9nWjBWU2krVGp2WU1Tb1I2SE5WRmtObFVSSFdhaFNJbTNWT2FKcmlBTlJXQllGOCtveHZkYXJpYTJJbWhwNEhIa0EwNHRaVkpUaTE2WitmY28vWEZZZklQVGFPWE04RWNaS2pjNmtoNVpGOFUvODJDMXJpU3BEdDljS1JDOVZaRGlRQnE2T0xHRm1UUGYyNkVMclNXQVMySXFoN0JGSWtNZGJRNjdlWm8wam5LdW8yYzFlRVZydm1ONEtxZmpTam8xaWtLVGRaMHNveVFSYVU1TGwxSnV2N1NYdFVsc0oyUVdiejFXNUJZK2hLK1VBdlBsWmxqdVZ3K25hWm52T28vT3M4bGxEeVJ4OEtpRnlwY0xuTW1qWExuTDh5VXpCYzJhdmdXSXRWMmJzZzF4Uy9IeFBPMFdTUko2Vys2V0xaeTZVckJTQ2NUeGNwYVN6T1FTdklwMTREUnZYTTVIclhwOHlrSnZ4UjNPRTAyZEJKb0M2WjI5MWJhUUZjVzd1YlhzYVNMd05WOUcxL2d3cWNaYnd4dHdTYU1vQWJOOHhVemhlWHA4YVVKZDVMM3VGS01zRDFpY3pUNXJlVmtMNHZXc1VrNWNIWk81dkpIeHRPbzlNbEtxVTU2WEpFdlYwRXVaTm5QNXhaUjJFbmhwMGtkdWg3QUpJN2Zla1JMTzJ2ZTVrZzR1cVVFS0VtcWo5S1FjVjFBdlFVdDBMcHArTHlsS1FUaThNeGVGNHV0TGtQempiZ0RPWlJ4RDE4ekZuL2xsbjRTdmE4cFV5emhFMFFCMElzV09VMVA2VmVpWDZMbFNkRjVHODhsaDBKTmhManRsYU9ONWF4cmZaUkhvZ1ptVkxzQ1RzZ0c5VE1mUi9GNG1qU05YVzFqMG5uczhvei9yU2plenhYeDhsK0xuQTJCRFh4WjNaWFZJY1Zkc0RQdkpWSVhQVzhWM3hHOUFkK3lMTGpBVzcyNXp5SEc2WDAzeEcvNzI1QVY4WHQrcDZWVDgvbVFCQUpsM2VPUmFTbnhwWDgzRlhzZkdZOUpDbVpUUG5CUEtNSDd5QmtXYUpFcnorSXB2SlNGM2laeDV3WWlac2Jlc3ZOMjJkQkM1NkdZUnN0dmtobzdTZlNIMG04YlJ1eXo2WUtkbjhiTjNUWnllbjd0SG91NTljcDNFang4WERWOFB2RWM3VGhyWGpjdkx5MVh3NzhJQzNTWnhMZURyWGQ3VzNCSzhDZ3FJcmdYMHM1NG1icmp4RGdoelYrc1BNUVpyRmF5OXdMb1dodVNla1JEWXE0RGV3M0c5Q2dRQnduc3RRT2JBODExdWJOMkNENHI3YldMMG9pQzROdkN2WXZjdHZRUGpNZ3FCWjJiWHd0cTJJL3dLdVFFSC9pZmFoRThRaURnTHpNc3d3Z01KbnpkcFlQK0NieHpCbDVEZ2Y2eUNUUXBzUE5PbG9FZWVpTzVrdVJaK1hkVmhjTlg0aWlla3NEQnZKbkgrZEd0dkRQZ0VlSEZ5SWV6MHhIUy8xczFRTzF4eEU4eUxSbVBXWGpPb0hrV2tRdWIwcVA4enRERHdBa2ovLzJ0SklnVDIzSDVFYzFFVW4xZ2pmSzJHM0k4dUtFNE50QkdFNlBDbkMrNE9KTHdFL1AyS3Z3NXAxU2dlSWpJaGJ5QVNoUS8vaFZ0NERoOWptVW9mMVVMNGY1UEpxemM2UGNQdmYvTkc3RFplWWxmMkFULzh1M2ZoMzRVaHNQVWdqWVRBdHExWVNGdzd0akVhQlM4UTdLMjl5UVJHVXdwUVRWNzlkVUxQc1pNTElZMHNQYkV2aEFqdTE0VmdJVmovUXNscWJtd2REZmd2Sm9RenBlbi9Uc2I4bzZMMnFJeWx5L3kvTFdYUDNOUC9oVHorbDI4b1dlUGZ2Si84TGViOHBoYlA2b3h6dXExZnlGdTFlNHJCWlRmdUtLUnhaSnZvUzdnbDF3SytwUTcrbTczM0RtbXNtb3Z2Vm8yTDFiR3I3NGc2aS9TTjd0dUp2YUVFY3lsOHgwQVNNL2RDMk5qZlVtOWpXOWRDc2tudEg2WFhDZ1AydVRjclh0ZHpINWpIM3dyVEpFcVRDc3c3ZlJONGdYTWhuTDloRndLL1lWSVFKM3BnMmhmQ1V4d0duL1hFdlJiKzR5cEhMc05oVjhTYVdLM3lnVmNyT0RTQjRqOFFwRTVJNTc4V2ZzZmdmdjkrS2J6OVNaamJnV1Z2WWlFTWJNRjBQV0FKa2IwaGFMOFMrb0ZnYnpiaFJuRHRqUzNFU1JqRmdnNUFzUzF4Q0JXcEI3L1lKNElIeHdHWjhDME5FOXNTOU1BU0lqMk9iVXNJZ3l2aHA3Yy9maFJ6djhLSUZhNS9FYTZLL2I4aXYzSnYyb0Z1QU51NnRUUDRkclR4Z29SK2ZsVyttMVJZTmQ2UzkxZU5mQmhtc09JK1REaVlZeWZDYS9nSEMwT0ZScUNBTTAwN2pzbVZwcXVHOEx0QS9HN0I4c3pramJCaUx0cGtKb1pUZW85Q0VDYkNhN2pGVWl5c0dyNGVyUm9zSkcrNDl3WGhVZmVBc0dva3JpMVU3ZzBWL0RST2hOaE9CTVJUSEZ4WHpPS1NVTkFESVVRU3JBU1FIVmpjdnpkNjROakNxMGZJeGhBcDBLWVVWc3o5b0t1R3NDSlhoNWFHRXFxcmk0Rm4ycXVHOE5yeUhEb29HcEZkY0huRlpNMnYwZVkrbHZITnJPdnFIekhHZ0dFTE9ob1hvaExOVWg2enZFeUJMUFFFWEJXbzZPb2dLVE5MVERaUVV6YUVxemZ3LzhzZnZYd3haaGdrdWhkZzdnbkM0Tkwyb3lRVDhEengwUlhXcmJIOFMvbmZyeUk5U2V4TkVNT2R0aEJ0Y3h0OUVpVklZRUNLZ3JUbEJWc2RlSkRGMFlEUWhBNGd3aElrTEx4WUNNSkNNRU42OUtIVkszaUpvRHU2RjhSSldTUVFPc3dCL1BIaiszZmgxWDlEUUNHVzVyWmo3Ky9RR0ZmQ3FvRW84ZnQzYm9FY3BIM0I5K0lraTZENGlaSkxMNERjSGdzNmtYTkpHRjRJTzljelhXRmpQNmF4SFF0ZWNpVXMxbDRVUWZzZmNoK1djNElacHNBaTFycmdKYkZBVzMrVVpWcUJTWXhkTTZsaE5GYlVFRUZhMmtNcThlZ1dzUkp3MWNCbVQ0UElMYW9VSUprVmFxRkdRbFhZTnR3SXIrMXZ1U1NGL282d0ltSEJWZU1OSWZycUcrd2x1T2k5d0M0Z3pzR3JZWEc4bFZCMHNZZ3ExQnI4c1lxMDB5UjlDcm5NSkNYOG9wbWc1dUhuTHIxRmRwOVRFd3k2Z1c3WW9BN1RGRjk4Z0xTNkFRaS9yaDdEYldVeFFpYUdtSVd5eDlWakFqRWRlR09qZTdDdC9GYnR1QTdiNkladFRFVFFaS204VU10dTNtT1YxMTRSNUVCdXBJUCtJcUI5Wmxtd3hJdU1DTTIvWWpnNnBpaXRYVG1la29CZE8vQWZKWW82amp1SEhxZ21xTnN2K1BjM0dGQW95YjNnR05pdkdCYWxkSFV1QjVjR1FpcUZwMDBCMjltMTFzbHAreVVmRy9ra3lCOTdnYk1CMzYrM1gvRXp6dmxnQlBRWGw5cWNWQUF6V2dYaTlFSXcwb1RFYTNTaCtCM0tZQnM4c3VLWGVqV1F2cTQ4TWozZHhVdE0yRkRnT1lud0d0Z0IzYlAzblRmQzYwMUI3TC85MnIvVS92dnI3NnZWMWErWFYxOS92MXl0cm43ak5qaDI5WGIzZlp6NkxGdllPU3V3UHpLYlgrY1Z3LytyUjYyejBZTUVPbUdRQWFnZmlkRkdQeEJXRFdMaFErdUFVQU9kTGZmWDJDbW9pL3c4dG9oMm95OVh2RFBzN2JBT1d2RzdBTGNwSlVPakFYL0g3Z0NEaXVKcnh2S29IYUVpSDhpSWF6dUxoZCtGSkp6RVlWQTdNay92dFlPVHJ5bnlUc0ZabUVNNFJGYy9JTGFtY2p1NVlrbWRCSmpXZkZlSFpuK0JjZzhwV2pUaGNlME41N0kzZ2I3SmNpb2kwcGFWUUl4ZDhhWjIvU1hMYkcxbkY4SXJLaml1Zjhsbkp6L0ZOUitqcjRRZlAzSU12WDdlZ1lNa3ZZWXc1WE54WUorQzlEeTFZTm1QWHNEelVFbjNreHZ6YzNlb3pwRjR0UW1CelRoTTRTNUE4UTVoMWJBdEx3bkozN2VldmNPLzE2aEczckVnbnVHYnlrOTQ3L0NNYjRna3ltSDhCV29kVTArS1gxNUhucm5tUHhKV2pUU200T1UwK2p1bU1ZaFRNL1FqSFJ1S1p5bmMzRG5LWjJYM28rNHNtQ0Q3bWpXdG9YRVRoQUlaNGh3Ri96ZUh6Wmd3SVNNbi85ZUd6djY2eUJrblVaOTd1U3d3bjN1ZlNyK2o3eEVZY0xReTRDVXY0OEd1R3RkRk1Cb2lEOXJKRy9Tcm15UlJmUDMyN1RvMTdFMWdReUlnMHVVcTNwcXJSbWtxaEhGK3BxclFSaHpQQ2lGQ3grUUpKOHlSRFZ3UzVwZUNIa1hBTTdGZ3V4QitLai9lMkZFWVExSGl3UTF5N0tUOEFnaWQrZ2YyM2pZdkJId2dWQVVjeXFkYXVLbmdlaUhnTlFEd0w1UUJxWHNIbjQ2ZGZnZXkwZWszZEJQKzVlMWZna3FLTGlqQ2E5RkZaWHNGWFpDanF5aHFYQWlyUmhVUTlITXhQZWJzNHpGYkdSckNVSW9KVndYZjRFaUdHd0lyRmpiNmpyRTNpWWkvUUxvbVRzS05qVTQva2RaQ1o1OVhTTVNVWWhtNWlzd05rMGE5RXNSR0FZci9RZytLdmw2bjdLQzlza1l4akNKRXUycUV3U1VPclZ4RzZjYXhhL1JrRVllREk2Q3BjcXVtQ0RqVWZGYUp4REhSUTN1dm13bkloTldLakxWYU5hQ0xBUCtMaDF6QmpYSENSUGpIMVlmbU4yS1U0UG5ySnF0emZwRmpBSUczYzdoLy9WcTd3bGRlWXZ2STNuamNoRDYyVE5FWHg1RlJDYm5pTVlnR1A3NXlYWmdzUHMwRW5EcHdmSDFIL1BsODQ3MExQQ0V5QkRIMGRUdndTdDg0ZVRSczFZajB4SVVHRFFQWXIvK3d2dWF6ZTlCU1FSUkxGMVE3S2tkTjVGUVJNUllOQ3pLT1VzNXdHZktWTms3dGlIU3JtR0d6d0x6Y2VZRVY3dXFHeFUrZUhiSUtEUWIzNUllMWVLLy8xWHNzc005RlYxNGh2aFplbTdwdkExT1BNYThLdnd0cGtIZ0pOQWxmcDRIM2phZWFXaUwrZzhHWFFvVFFlSG45MGNHeDREcWlBdDQvdjZMQlp2THcyWE1FaHV6L0VSZlVEdmNUanVVS1Z6dG9ocjRtbnRtUllWKzQzdHBURitIWVFSQmQ1M05jeTV6bUlOQ1A3aGptVCtRajQ3R1BIbXRBNi90S2VIV0ZUaGVPQ3c3NEd0UVlhYkFPd2wwZzRNT1RYR29RUkw3NWM2RzZISHNjdS9Jak1XeVVrd2t2VnpBc2hRUWhDRURQSWVHc0dzSnYvL1hydjEzKy8xLy8rZW8zNUFBR0NkSWllbUVnWk1MRGZBcFZRZkZOWlNQdGI4WFEvL1lUbFE0VjFGMEwvWTBUQ3NPUGVZZ0xhcFYvK3duKytmOEphWXkyRlIvMmtMT3NVMXY3TE9KeXlYSVViVGtKeFNSaWlMY2VTbVRpeFNMZkVLRUUwbWxWcno2L0I4VERwMXR4UlVaa0JmdHJMN0RzZllGQzVoVnVveTcxeTBQenNuZjEwOWVmMk8zNlRRK0UvbWRKUUo4aHBkMVlOWDc3MDREU0JSK0hzM2lEQTdOL3FmMzBGZjZKd1MxQkM0a0xmaWpFcWVrS2Vpd3NiSE5qbnpxVnJZdFVVRzN6SjdZV1F3L3hZYnEybFFKc1AxbnBocHpsUUt2SzgyMHREUEFUWHc5U0hTeWd5WTFXd2RpejZJZlNDYkdKYzFIaktzMjh3dEFqQTdGT0l2MkZXMFduT3JaWHI1RjkvcnRsQjltYjBpYkJCNUNZNExNL0lIcktJQlpJUGdrbS94cFAvYXZWN3FmL3ZIajc5Wit2aFg4eS8zcnovZDBQSHZaSGIyc0w1aVlrc2puK0M4QXZ5T0lrK1B4ckhLWlhLK3VmcjFlcksvamZOLy81cSt2SFg5OVVwQzc5UG1lT2x0dHArbjhCL0FVbGMvRGpJQzFINWc5ZmhsQ040U1ZWTitHZnE5WHViVlZkd0NHRVF4all5RWQ4WHRrYklUcDRJUUJ3cklXUDBpZ0F4OVR3VmZFTlk4ckRZVzA5T05Nb3FDUjVuTS9UUjQySU16SS9ubHRaYlZJSDNza2k4K0dJZFhva3FZTVFhTlZlUHB1U1h1V2t4Q1JnTUpiRkdVWUZRaVpqU2RTaDhYbDc2ZTFQQXJaK2Q2NmU1QVlGU2xLTUJVTTMxOExPUzF4QkY1SndiUWNYY0Q0Y1owVFJFbUZIc2hlQ0RCbHg2THV5dDg4ZHp1ZTh6WERKR1h4em5ONHVoRmRZNmtOUE1kOFlmQ2lISXNoVUorVCtTeHF3a0pDTmZlNnNtUklrQ240WHEvamphdXVvTnhIYkFDWEJjQUVlNXB3cTNBZ000K1NNK1hLanVKU2gxNCtpenpUMTVDYTNHbU5CMzlpQ3ZZZkFlQWxKeXROUmpvNXVoVkZpV3pSaFJRQWh6bk9KaFdoamI3MHdqUVU3U0RhZUhWZHlXWXJzaCtyeGVmbGtuRHRacFdmNDZHd1ZiUWg3d0pyYmRJaFg2TXUxR1hBRjNwa0RBM1FDK0k5dk9MOG9FWFRoNDJ3aG9GUU1TSXQwN2xNWlVNVEhKK090YUFFZFo4UGpLZEZjMEZTbnI2eFdEVGd4emI4UUhzTU41Y2YvaUFYb0d0RXpnWlBKU2ErUVkxNlhJY1FLcHlMdVJzUVQ4d3U3SlhuRUxULyt4K09YUkVqaGlPZ1dPbWtQZlMrQnRKSFRyWVZqbDFpQTZuRnVFcUhhaU1SRm9ySk1KdVcwQ0RRencySno0cE1vcnBmWVdMSlhqTU5DOGh6N2VnQjBjMDMwQWpabVh4T2NGTjdLVDR6UGd2LzU1czBaYVk5RUQrSjU1aVNDUlA4OTR5VUZGS2RLSGcvS0pVZk5HcXNQMlNXY3hzOXpDS2dYZXR3R1VGKzhqTm9yZXBqNWpITlpTakdCTW05RW81SXM2WEZuUXZuWDdJa2JtOUJmbHpGU1NMUWp1U0pGb2dKaDJPcnBMM1A0OXYwN0R4K3VLaWl5RUtzZlV5SzJxM25BREdOVll0UnZpZ2owSDh2eFFNTjVZWkRYUW56YVJLNGVzR0N4TzhLbGRKU1RkaStZNkRIUCsvZ0VucXBQTHUyQmo5aFdaOFMvSU12aW1hUTZRYkRzT1BHQ3lzcVpES3hTemdNK2x5TUpLTlVOdzQrUEhQVHoyNDNmNE1ldlh3cUp4dGJDTFB6NjlUZ2UwRkZnN2JMeURBQjJEZWoxMmh3UGhvcHhVaEw2bnM4MUl6azNrQ2c4YnRhYW1hK3dmQzduUVZ4Q3kvUUNxYUpyYnNycjB3QmNJUGFoZnlsZWZQdlRCZFlNUlNyU01WVGx3b1BKbjhCcEoxaVk0UG5vd3lOSmFDWHFJOGtOT0p1QmZscGtNeFNEUU5uMnB2SWVrK3ZBdjhnUlh2bkFHb1hKdlc4bG1QQllSemZscWpZbGhkRzlrUjVEbTkzV1RaY2tzZ1ZKS09qQ2NDSGpMWWNHWFdCZkNEdVVRNDEyRUIzYlFiUmRDeHY3MGQ0SVNZZ3BrazkvNDZRWnRNZWdWcmpDMmJtdkNaTzhvYTdOYjZ2R2I4THJaT1A1d3BYd3U3Q3hJd0NsNDIrcjFXL3dqOVhxdHpmb25UZHZrR0xKTTNNUVFEanZuZnNkZ1lkL3I0T29Zcy9SSkQrNGh4QllITWREQWVWcndVdHlaeEI5b0JzQVlzUkwzREJOQkN0TURXQmp0bzh2aERqZGJNSVVWYTRKaGZFTmpiY0lBNGR4R0c2RVoyQ3MwakZLVC9oT2MvTWhLVjBndDY5SXJXS3hlWVVSaHA2Zmw1NTAvTmVYcEx2azJYdC9OdHVseU5uOGk0ckZxb21IeDhieTRoQytPTkk5a0c3c0dLZCtITWx1WWF1eWpxVm4rS0ZsWHdza0Z5Ny90WnhwVnRRdDhxWFlmSkpra2NDTkVqS1B0cmhndjZ2bVo2TjhnQUpMRjBXU3l0ZmlNNXBGeDhrWFlrWmU1cldUQmpVRnI4bGg4c20zZDlTdXJIczdYOStabzllOHo0Ly9IWHBJMkNSZnJSclg4QTkwMUhFQi8wQ21PZmZ6ajlMNEpTdnJ1ampjWjk5aVQzdnJvR1NQYmZubmZOSXFuOTBEN1ZzRzhUaVlqdEt6K01UWmNtcjA4UllwN0RlVTFjckpza1Y1M3hXeXgzZzRxK214WjRBcWZHY0IzT2ExaFRreFhsUm1KYUxuMzRVWmRQVUUzYklFblZLampKT3M4bU1xSnA4VitSSTR1aFJHZHNBK1lxekVKS1Q0dnVKWFZ5bXoreC9mRCtrWUJJV3dvcDUvdmYyWmMzVDlsaUozUEdoY05MYTBwMDdyV0plZS94Y0FBUC8va05XdlRRcmVBQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:30:47Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798853449"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: PRAWMDXJIE5NOPGPS7UXEY6YRJARWSG6O63WISJ5BIJ366NAPAVA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "654"
  uid: 309b8c4d-8160-4372-a40e-1dabc54e1fa0
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUMzT2J5TFl3K2xjb25UbTFaL1p4YkFsWlNlU3ExSGNGc1JDeXJNVElBc1I0N2hRdkExTHpHQUdTVVhiKys2MStBTTFEc2oxSjVzeXRiM2JWN01qUTlHT3QxZXZkcTc5MEF0MjNPMWVkZzI2LzJla3BTRHBuSFM5NEREdFhYenFQM2paT2ZyZnNDSVNaYlhXdU9teVhmZmVtMjN2VFplKzd2YXQrOTJydy92enk4bkw0YnRqdHZ0TTZaeDJndi9JRHl3WjJncHFpUDJKejYwV0pGd2FkcTQ0WXhJa09BR09HZmdRYmRjNDZjYUluYWR5NTZoUkRuSFdDTUxIaG8zczcwSU1rWnZTdHphU1JwU2UyeFlRQnlKZ3dNRzFtWjI5akx3eVk3bm4vdk11RWowemkya3lDUG1GTVY5OG1qQmN6VVdvQUwzWnQ2K29oZUFnWTVxRGJqUDJVMkFINk5FcGpsMEVnWWtMVHU3cTQ2TEh2enJ2bjNmUGUxV1YzY0RtNFFQM0U4Tk5Sek9nQm8xdStGM2h4c3RXVGNBdkhsT0hIWnd6KzQxTmtCNXdlTW5zdmNkRnNERDJFYS9YMXdEcGpkQURDUFI3dGpSa0dqNTd6Sm94czNGTVNNaUIwR0M4ZzA5eWtobTBtZ0hIc2hNRnRmVDFpQ29RV0g3NkpRdUNaR2ZNbUtGOHliMExtWCtzNERDSTljVDk4T2JmMFJEL0g3UjRlemwwVGZQMFg4eCt5YXZMNWZ1c2xOdDBEbkFQK2lWL3BhZUpld0VsdEF6dXg0NHR0Q095THNuMFNidXpnZDlTWlo4Y2Y2aStTQkh6b2RYM200UUgyeXpCR21BYlc3N0c5M1htbS9idHVtbUVhSkw5RHFxVy9QZEVxMGsyNktZU1psQVlJNUFWSUVSS3U1eU51ZHYzN1Iwa2MzLy8rOGZyK21yOFhQODAvSk52VVp2VEFZaGFyT2YvNzUydEovUFR4OThVMS8ybitjZkhoYmJkN3p0eTdkc0NZcm0xdUtMS0tLU0pLYkQ4Q2VtSXptSUJwNENGY0JNazI5UitDenRlekRpSWl1UGw4TzlFaE51QnZza2N4T28wd1RDQlJSWjJ6RGlIcnpsVUhFWFpqRDQyQ2dzN0NMYVkvNWpwSTdHMjA5V0tiS2VERFBJWmJ4dFpObDB6K2pCQlN1clV0Sm5HM1llcTQ3ZFRZT2V2b2tTY1g4OWl4Y0JVZ05EZWRxeUFGNEt5VEx6N3VYUDFhTEtWNGVESC9kSCs5T0UrZUlPUEI2KzNJZ3B5dWxFSFh6RGpYOUplT3BYS2JsU29CamVkMmh2ODBFSVZodW1LWGp1WExtY21DbmVGeDcreHNsTjZ4cm1zR2Q2bGNQaDgrTHJpZDVuRmRYVmc2RnVsWEZPYmhTcDEyUlFFY3hBblhXL2xQa2NtNlFQc1kzdkRleUxIOU1SQUYrUksySi8zc0xYVWVpaFBOdFpTbnJqaEozb21DNjVvOUx0TVVMYkw1a1dldzgraVQ5MzRuZXFOVTlzZXhwY2lIV1NBQnd4K24xalVlYnhaTWdjYUNneldaRHNUSkhzNG5NL3h4Wmk5ZStBMC8zYTNZemR0Wk5seElTMnU2N0VrTFpURzh1NU1sVVlScnZRdHY3dFJiWjZWY09pdEZTblJsRUpsOUtWdXAwczcwRUJ5VWxTckhGcjkzakw3b0dPekt1ZTl6d05oTVhTUGorcm9xaGVKRUNyVUY1NjJVOTg2S0hTYUdNazQxZnUrc2xLZlk2SnVPNVk5N3h1UXVXYkhEVlBOQk1GT0dlMDJkdXBZd3pNU0p0Qk9GcDUyV2NaR3h4ckRVKzdLbktmT3V3WE9CcHQ0NStYZUdNdDZMazhqVkZqMFd6Nm0zTXdXWnpMVzNOOWluYU5YZk9EUGwwckg3c1RNRG1tdE1aR0JtZzdYQkRueGRzVDZ0bEI0dys1eTdZcGVwNFk4VGJRSHhQVXFNYkJUb3dYeG5CSnhyQ2M3UXpnYVFmdHhad08wTUFheHRlWi9xd2p4K1hKak9JOCtSOGJsaVRLcy9qU3hoaWVoZ3BoS2M4OTBic1d6Yk4zM1ExUmFjYTZsU09Pc243MFIrb0t5VXA1Nm0zcVlFUnVsS2xidjZHTTNCZVZTN085TWZ4dHBpaUdpMXhEZnVmeFpNZDRhd2hPMGNTeGh1TldYd2FBckRXRmZta2FiZURpdHptVWc3blpWVHRTOTFqWS9kcDF1aDY2aWowQkg1a2JQeWh6M0RseDVOVnM0c0g2dzFlZWl1MlBuT1VnWmRsUjI0aGlJZlBxczAzRG5QNk11cE5oNGVOSFhLNnNvY3FPeDR2V0tIUFNPUUhoRmMxZmwrcGN5QmVlaFY1KzdQZDRhdlJWb1g5MnNLNDdXMkdLUVFMK0trTitTZGFHRXBsNDRsdUVBVWFEcXhJZ2dUYVRuZzdqWlBZN1VyTFJaTGJhbDJwYkY4TFgrVXI4SG4rM1d2YXdZeUVBVklmOXk5c2h4OFZIdmNlTGtCbjZYeDhGNWF6ai9mYjZUN3ovZXIvUzEvNmNpQ0N3eVBXK3VDdk5hejZuNDNEOVMrbmtqQVVMa1k4aE54TXUrdVZLbG5adHpibGJKTUNONG9tcHNDUTVCZGsxMm05eFFjOE5vK2ZPaDhQV3RoYUwrN05vanNiWHllUktEa2FYWS8zdDE0M0JMT3kyVGxyaVdBVk92ZlF0aTRGby9uYXdyalRFUDhDYTI1bldkTjBMOWc1bzMrbVBWN1F6NUkzczBXM0FieUljTmZPbUpCVDNOZ1RhVEk4SzJENkkyU1I3VjdVL0RMZFlqWHR5RThCbWpBRE9hUndWN0MvZkJrS2NNdTJrdDMwVHM3NnpwVFlielJKbE5nOW0rZFQrc3V2UmNKRFExY1RaQXlUWjBmSUY4emZmbkpVa0NtS1hmbGZQeXlEMTI5cGR0NGlCZE9wcEVoejN1YWovbnBMQlBoWHJoWktkTEc5T1dEZWNCek5sVjVCL2NtUFNmVWpoMm1oaSt2TFFHdEQrN1ZZazZma0h6STF6WGFGSDFtaUdjNmtKL1BGbHlrZVMzNzBwKzdkM0F2OFhsYjZYYlpKWFNQNWlURlptOE9WdjBwc0Q2R2pvMzIyUEp0amJldFYycHZpR2l3SHllaUlFUDhRdmk2aGovWVdjSzRxeXZEZERtWkFzMEhsNStJUEN2MzJUZzEvQ0drMWNoZ0IzZW1ML3U2NnRSeDFjWVgzeUpaUmZHbW5QL1M5RHp6MFp6ci9SMTBSSS9TeWY1eVhtZEMyZXZMbStvKzJSZjRRamlDL0ZDUVUwc0FhN3lXeTdjUUppWmMvOGV3enVjTDJvSThkZ25iOE54N2NUTHVHWDBKNzBINExlU3A5MGUvelF6MnFURVBrZWNLWG5lbnpOZVEveDNGM2FSN1U4VlplRVB2WlNKM0tCMEQ4dTVMU04rc3JzaDlUUldwUFE0T3BlNHh6elJsM05YVTIxZ1VnQS8zdkwyNGRHNjhZYkh2TkVIMmRXVUFSSDZhcjZkcnNBa3d3QlJZUGdBV0syZFk3dVAydXJKeWJtamNZRG15MEZRdDBsUUxtQjczWGhRa29CRStwd2xnYmZHYkZOSXU1b2M1UHhrNW9pQkZXamJ5a1B4V3A2bW1Tc0RNUkVjTXNPeFpsdXZ6UkI3K1I0K0xlVlpPdnhEK2NDMTREU09QbG1VekZmYzNVOXZYcENtRFRUa3ZEaGorSGNJaCtqc0xIUm55WjEvYVdld2wwaTBnWDBWakNtTWY2bGNpbEF0QzE3R1VRV1FFOHk3VVkwUW9nNFJ4S2w2UE00MTk3OXgxN3h4ek11MFovakltdkRmVkZIbGpFamxpc05NL29BNWowanFTT2tleWlkcVhoMmQ1c3A4QVRSMTVJdDlyN0gwb28wU2VDelhsS1prRjgzRFdud0tUSGZaTWZ3NW1LdEZiN2tOSFoyVmdRbGtQOXlZN1hHdjh3RFY5YTJkT3BqdmRHMFJHTmp6WXltQU45VExFQzRQYnQrS1l5eXhsQUQ0cmNIL013ZXhhZ25LdHE5MzMvSlh5ZE5EcXNIYmczKy8vRU1kSUYreGE3SHRIRjJUWG1FaWhLQXg3MW9UcldaTmJSL01oSEdWM3hUcW45VUloaVNEZWRLaVhMcmhZVitmZDUyRlZqT05SK005V3lpRFFGcU1VNy84dTNuOWsvME1kUjFlbEdMOUhjbWh2SUoxazVPbkFXdDUzd2ZVZHBHRi9HR2tDN2xkU05XQ0NLWUR6WHJFZzFwUTdKRHRNQVNpYU9qMUEzSHp5b0o0dmhTdFZXaHY5VVFyNW5DNk11ek1mN0diOTFkTktlZHJyd3ZVVDBuZFprR281TC9PSXpCQ2lBK1RiSzFVS1AzbWpZQmJrZWdmU1pUYzZvUi9sOEQ2ODR3ZGRXK1hBNS91dXQvUmwrSDZ0SzA5ZzJaZlhLMVkrbUt6V00zZ3hVaGVEQTZRZFM3ME52Z2NjN29YeHdicVdNOU1mWm5BZEs1V0xaRXBmeU5lOFlvZDdaSk1nbm9ib2piMVZ4ckVwdU80dFdpdkNOWkVUbHptLy9jTmtoK21TOFBscFZzd2R5eU1CNEQzUWl5OXVya2VwTlFGNzdiNDdGR204TERVWHdrSERhNGN5NXJCU0xERGR2NVJQdUFEYWIxZytjRkJIaHZ5d3F5a0Qxd2lrdzR3djk3YlJoN0lMNHZzTzY2NlQrYzVTcDJ0dHdVVlFkOVNoVElZMGtuRTN5Kzd3MC9PNkdMSHBLclE4MmhUNmFUWjYrM25CSlpvNmhiUWRhb0lNek92NXpweHNhSmxXelBVR3RZRzhlK1RsUEVMMFJ0NnFMeDhzWVpqQTM0WWlKeXVJdjB6TStUeUNCNVpsVU43SVR5SXZsZXNQOGpXT3ZCVTczcHQ5T2RZV1l2a05QM0ttazJJZFRuVytlQzRWbXZFZ2ZjMWRjekx2R2NJeVhiRlBydG1YSXJ1Z21TbXdoT3NNemhYdEdWNTBSRUQ2aDcrRGt2L0JOaVdzWUwrVXZiRjhjbGUrSEtQMUYvTWVyQTFJendLNHhIdTA2RGVpMTl4R0x5VjhvQnlnY1RSSU5LVUhaZUZCNU4xVXErQnZjREQ2Y3JaaWw5VzVxYmZlRGRTbDFPU2RLRUQ2M1VQNW1jTXdMWEhFWlpvNjd1bnFGTkptRXlmM3ZiVFV3ZVFEa28rb3owS1BSSHZBRW9ZM2NKODl0OGJxbnVCY0UrbHNhRDlBUGNhSCs4ek1odVU4Zkd0bkNiMjlrZnNOL0NIVVpWSm81K2Q2RCtXelFiSlRGQVk3VVlBMmVHRmJwQ0lmN2tvWVF6MEVRRGg2cFE2WjQ1dXlQU2lhZzdhSHJneld4a1RlME4vUnRERkRPbzZXR1d3UHc2SmNQNXlyQzJGd2M0cjJpejIwY1c1cVBwNmo5SldKOUR6VDZqNkErdzdaelJzVjcvT0RwdDVWMWlVVzQxZjJET0lWa0ovWGVCdGN4d242bS9mTXZyUXowTjZGNDNKN1habHZLelRCVC9QMm5zaFBhZHE2WFNsVFlNRDk1L2VBb1V5QkdkeGkreXlucmZZNUZiVFZiaE9iZXFRYkh2QVN6NDdQTTkydkdzWjR3MVdNbFBGK3BVd2pBd2tHYUl4Tmdhbkt3T3pmRVVPaUpweHlaNGQ2bTBMbDBnaWt6Rks2cWE2ODMxbnJzV3RNdUhCMWYzMlRDK2M3cW45Ykx2cStNUlM1dTFJazF4S3VrV0ZTQ0ZWS1llV0QrVjVUYnRINytqdy9lWnh4U2hHQ2dJTktPc1hVZ2NtK1R5RmlWajRVYnR6d2NiRjNOTlh0UXFWN3Bld1RrNVhYcGk5M3pUNjE0ZVdHVVhMRUdXRzZIckMyZHRBRzlKSWljc0NqSGZhTTlDbmFGanVaZUhQYWQyYmRBaEdKVm9SM3QwaHgyTUphK05oMURFWE9ORmIrYlBseWxudmppaDB6enVkVVNwNjZsWElqU05HcWYzZkVXcm1NYmhiSExJd1J0T3pHSzJVZWlwTjVEQzFFNU9uTnVBanVWS052cGVLNDlDRE5lTzVnSUN0aDNCV0ZYbVQyNTVIaG00NVVJdEJaNWdqTXVJL0xqUVF0UUt6NTg1eS9Va0JNUEs1cm96OEYrWmcxalNMWGVqY20reFRCWFE3eFpBamdnS1F1Tzh3dzU1QVBCdkdhekJiZGhQZkhlMTB1dU85YjJ2Tmxab08zSzBWT0xXajFMT3BhWExUVmxjSG1rOGN0TmFVSE5jZXVkaGRCQ2VGcVVBTzhSNVlLNGhxZnZJcm5MSUVFUHMzaFJpeDAyb05JUEJ1YjQ1NjFxcVZ1OWptd3dwYlJmcVZPb1dTRmNEMThjckMzYzdiZzN1V2JOS2VqR1Y5S1U3alo0Um8xcElXT0hKSHZsbGEra0tRUW42WGsya01ySnJiZ08xNzBrT1plRzJPbHpOZFE4N3lEbHVaa3VvTVNzZnhtK3U1eE1VVnJGdmxSSWs2U0hFWk5iOFBrTnM2MVVjZzAxTmI1U2NBVW5uYTIwZ05FUTJYUjNyc1BIYVhYSzhjUmNxOUY2ZkVqNzV4aURBSXY5QitVeXRDaTlJblhvd1ZuZWR1VlA5eFprM25YOU1mN1NoOTg3c2tDVUxQcmFjSlJ6K01HNHRTQWtsNlFVNHNmUGQzbW5qU3FyeFU3L3FpcDAyNUpIdzFQem5xMW5BTXp1SE1lZWFSaEU2Kzg2RFc5TzNtL0hOYUtXTkRWMi9oTWJhMllsMGs3UlJrbkJvOHRKMnJlbDYzdFN3YnNVSmJ4Vzl5T0s3d3ltbnBkd3BpZjRyM3VsWEFnL0JqdE8ySU5JQ3RaNUtlY3BVcWhwQXdDWFJtQWUyWFlNNEk3S0xWbkZwVE8vZ0JZZ255NFUrV3VmaTJuR2hSd1MrS2RoSnJ5SnVsQkRkUHc0YjZaVi9wYW9tZ0ViQk9wOHZWd0tsMVgzOThSQVFZMTYwVnVOWGJIUFV0d3g0WnZSWVl2TDVCM3pSdDVTeHlwR0RUVzFFWWZ0R1ZmckpsN0wwNmtURmU2RUw4cGZJWTg0Ui92U3B4T2lLWXhvZWtVdzlqMHg2bkdMcDBwOFRUUS9ESG52OHUrdEROOXBQR003WWtFWWVjYVkrSzU1Y1g2T0NYUDdjdSs1b1BMR1QvYWFENEFobkJINUNTV1BVdGZkclhKQnZhYlc3WHc5enkzVUlrMWRqRFpjWkJiVlBsZVAySzFiN0JGUkxSOFhqcFlpb1k5dmhSOTE1V2dWcVVoSTd5OTJHOWN6dHZSUGl2R0tkLy9lVXRka1FhaUI2eFpnT2JzNjRvY1k0WEdyT0xQYjhIcHlXZllLNWJ6bnhXTzhyNHRlZHdVbU1Md29LdlN6Z3cyYitrOWFxblR1SVduNUxyTVIxMFlaeFkveURURlFwRlNld0hwRUNtRWtlbkxHNUdmbm1vYjBaYWI5akYyekluc1FiclRqMFp2c0s1ME5NTHNOVDNjK1Zwb1dwbTJlRnZ6NkRmeFNCL3RweDRGbXZLRGZHMkZ4NnVWcDA1eW1TMS9Jbkx0QlhCOUFpdDFEdTZQem9saktTOGJPeWRSVEl2d2FGbVFFMU40Y2kwQnlyZjlUWVgzOG5lcDVJTVl3a0JpWmNncmM4dVZ6V0dqc2NNdTFIa3dYTnY0eTRxeStwOVRwcDFVMzFxdDlzdGs2aHErQlNBNzA5Uk5MUExTby9neEhKNTJpdFBPZHVCak5STnVTWGtnOG03Ty90Y0cyOXNiN0FBUXRrOUFqSDV2RFgvWU53RGxYT0tuN29xZEE3TS8vMml3ZzY3cEQ1RmpwTENQbGtWZ0Y0cG1UeFBrdlNFTUJ3WlNCZEgzbnNFT3V6aHBZT1RSYWpKV0hiQVQ0MmJDWmJveTZHcVVZNllJVm5ueUFha1l3bE9rQ1hDZG1PUlhDNksrTElpNlRCSU5xUEh5clkwQ3BGQ05ud29Kc0JlYmloTktVNTRPR2pHQ2pmNGROdEtiY052UzRoSEJvRC9mb1RXcitGOWltaXpsNjcxM1V4dER6RlZ6M3QyYlBrZ3RZVlU2YmdyejR4SkFzd0E3RTdFcStTbmplaWE3ZEtybXlONkJZODk0RHRwNnlJRkNqMDFvSnFyU1E5V3gwelJSUnZ2WitqcTk1ZEg0aU5XVUFaYTlzNEx0aFI1WUtZTURoTE91M3Vhd0RjeXMzSEkxTTZNTzB4TkpLV1hBK0VaNGlxQmRMbnFpSTY1SDZlM2ljaTk2YmNrNDlUVWVwNlg4V3lyQko3RWdYb1VwWkp1Sk9aRUdLSWpESTBjc1pyVmxXeEtNSzROdE01NEw0THFtU0RTM3NMc1Q3TlNxT0hKZXlpcnk5S2hqemc3c1hYd3Vrd0xLY01qN25CdGhBRjRheFQxbVc1SE5YSTlzc0pTOVIwZDZqenREWHA2TjArRDN4M1hDUERKMldlUFBZaHZRazltaWV5Tm1YQkZkeDNNd0U2UFBBZE1mZDVHWFVoaENZbzhNaitzYVdaNzVoTHoybURqRzBKN1FvaFVyYzNtR3pJem5YR015MzZGTUppanZsQ0dyTGJqQUpKNjZsYUoxTlZWRUdWWjBSSEhtbklUcmZjUCtHNzNJbmk2ZWYzczB2OHh5TVB4NWJDa1NIVlhlYW9xTU5tM041c2tRM255bzh3OFROTzhXbU1rNDR2MFdibWlvbS9OZU41bWRwck9QaEdibUszWDBJcWNiN1VRcm9xSEk1cUwyeTdmUXBsK09UN0t1QmpQZlhSc2ZRK2R4Uk50b0F3SHJHSU9KcHQ0NW9xOUZoaUFmWm16TC9CYURjTVh1eSt3V09LWXdpQXhmZ3NMY21kT2VlMnlqUHBkOWd1aStydmRiNjlLeG1kczZ2TjhEbGpCR1dXOUlieGFPWktVY2dlSDB4OUhZcHAzR1N2aXYyT3QwMWM5OUFadzNYMFBoYzRzOSt6VE9YdVI1anZTdEhTU24zWjhIcEt1MXVqSm8zUXF4SnQvMGg4a2ltTzhNa2xUVlFFZWhza0kwUmk1a1kyWWdKNDFnc1U4Q3BaUTc4VVZvR3gwait4L25Va002VEptdzlSYXEwcFlpdDdtNktvR3FrNjQ0VENvNDZOcnVSaXFDSWpQS3JVRFByMGlRb0Z4alJlRDlsSWxKbWQ1VU10NU5hU0pobDE3VDNmT3N1K3RadHhIdERyMFh4cDZtN0FsYnB3SlNiUUhPNDI2dVRGTVJXd2JhZFNYNGlQdUZ1cmcvZHkxK0ZPWXVFZE1mN25DUWRUN0FBZFZ4RDVyMktJaXF5bDBkQllEbXZaVS9IZWdDY1JQNUFJbGtYWVZtL3FZMTJlcklQT0MrNlJyZDZJQVNES3R6MzBBVEVTV3FnRExKQlFXWWtNdXNES29Wd2NGcXdPcEFURHZrempHRGpTTnVocGtwdUs3aGlmUWMwWjZTQkRuV1NCSmRudXhibTgvQlpOOFR1T0VFcU54dTBOWDV3VkprRkxCdVRmSXU3QUxJNW9tT2ltaGgySzNUQUhiajQzZ1JjdCtqWUc0MUJnYnRsSmtQOTk4MDFoUkV1N0VveUFlakZnY1NlVzVucWRMZVVxVmlENy9NOVZiWVNyUjRoRGJndmFiTU0wMlZjamZmSElsK1hveE9pN0lXL3NHT003UVhzcjN6Wi9ua3JIUlpsZUdJSlVqTnZ1UWFlTy9YWFZhbGFyVVlWSk9zY2hlRlB4K29QQlVDa2ZjNFZsak0xMEw0MHRoaHR4anp2cVlLSURYK0JYd0x1ZkNPcUEzOWtyNmZkMVhjNVFIZEZuZlo2SmdyQlBKNGlLTVg5djhEUWtjVXJ2NWkrVmJpVHA0Q2JYMDh3Vk9FZGpRN1JPdVQvSEZrVE9RTTgwOG81NWFuWkdVdTl3cmVYYm9sQzVzYW1DOU1GcW53Q1RvOFZMcG5pVDhBK1VCb3R5MldmMHN0TTlodVJXN2x5WXNTY2wxTEMwMVpWZDYzSkxzaHR4NDEzOHI3NDNKb1ZFditvdVVaZHNzMzFFWHFXM1JnQTZEREVtOUZmaEFoL3JDdnI1djRRZXFoTDZFQ3g1b2Nsd1dvczFWRFlFTlA5K1cxZGExRm12SzBXZnF5RDlmZG9sckh4WnBvbWJiWXQ4KzNmMHdOM1JxNitVT1VVRHBUQnJkZitqSWhNSm4wU1J3MGRXTGpwd2ZDNkFGaDlBbUpUU0pIb3FWS29VWmlRWVpTT2cycFV5bGUzZEdXWjNpak9KUkNmQnI5V3c4aHpLL0VvaXI5b3l4dTNOOGZWbC9hNllxMFB0YlgwVGJxZEdjSWhVS3dhOEFIWlNOSm1jRSt4ZENHcDJNNFpRWmEwNzVGOFJ0a000cDEyeEk1V0ExQnpxQVNXUDhPcjVrbUdyR1NuYjNLWThqQ0V6QzlBVzNuMTJLY2cwWHVSNTl0NlA0MkZjVnFwaUpidmNhNHA5NUt1Y1Vua1lSaHBxdVJpNVF0YjdEOU5Ma2xDVEowWXN4VHoreEx3QVRvTk5MTEVtSyt3YTlqQmxBaHcvSFNVcWdPd0xIc3JNcHBwS3lJcFNXaU1ON3JTeXN6K3ZMZVBJU08wc2NLbk9tOWxKSDFMQktQZ0Vvc0hnOEtnSEZTWjRibCs1b1BJV2ZTbGk5bks1UjFuZUJNWjU3cnIxUnByWStSb0drd3N0a0NNZUNKNlE5NzVnUitGM3NpS0dNdXVlS0wxc1ZXOW5Bc1RncTZLMDU1bWIzOFd3MlkvaFFwbVZqeDMwT0ZyTHRpWGF0OTNNUTFKOXdoWDRkSjhSSFlSelZZTUxlbytJMkg1NGI0VEN4T0xOY1M1aUh1cDRzVVA2ay8zVmtxaC9vNW1rbmNhMTh6ems5bzRXM1ZHTktyNWlCNjAyUDR6bjFHeVVvdFlVSGhOTkRVdTVqdzFHS2NHVklRcExYT281TU8wTWlBaWlueDM4cDRySXo3akUrdmtwTWZDODZIdk1qb1d3ZWsyR2NEeU9jOVE1QTNsYnlpUEQrSTRqY29oOGpqMWxBaE1qeXVaL0tjcXdVNG94bWZNTU41UXJwNkMzbmNnUmdSNlJHOGd5SWV6dmR5bVhDQWl2Z3hXaWlUMHFRZGZEZmp1YktQQ1ltcHQ5S0lCZERwMHdvOU9yRTQ0WEk0RW9OUWhvcHU5VVNXWDRVUnhEOEZZMG94aG51NTFRZVpyZnp4ZW9iOG1lN085TUZiY2dvcDFRL3VJVGM4Q3NmTTlUeTIxRGxVK0ZDZXd4MHk2a0dxN1Yvc3V5WDVIODI4T0hTS2c4K3pWVXRENmhiTEszUnFpVlpLTU8yT1hzTFBLWVdsT3Y5WjZ6eWxJUjlBUXo4Q3E3NkVjSXYyVzAxV2ZqZVlqbDhuVjFweXgxNTQrclJ4NHV0UDQ4S0NoaFF5S05ya0RPRmZ3bnhub25nM09qV1E2c3F3bmI5Z3hSZ2JIbU9LejJXbFF0emtOVG0vMktPVGNtaS9DT1FFajN6TVlIdWQzRWU1UU1zcFhIdGsrT2Ivci9EelhmWUtwc3U0MVNDZFFLTlN4Z2JEcE5RSnF2b2Jkc2EwSy8rb3NNV2JyYjN6N0wzZEdoTDhoaFRhS1czN0xFWnZQeThxS1JtbkQ4dmZmYmV3RlgzQU5qMmUrbGtld2pYcUI2cS9UNWpwcjJUeENUbnNtVkNIUFY5RXlsUCtmNFB0anp5ekR3N1FUdjJFNE9Na1NGVlJMSHhJTDZpU09WRVYzbEdocFZvT3lSMjFYWkozaFNxTUQzM0ZiVDZjOHZBMlRiT0ZyMzVORGh4U2hTQ3NRMTdzZ0tnOEdkNEhwcU9yMGtGVG52eFNWVm82MkhmTllScmlVZWlYaEgxaFA5T2QwYityMENRME5UUkZPcURES3BONTE0RHNISnBVYkFJTTcvS0d4RGFPN3dlb3lyU0ZLOXZDdGdWOHBLcXBwN2FGc240NzYreDBrTnB4NStwTFJ3K0NNTkVUTHd3K2IrMUg3eWt2QlhNZUovcEdUK3p0dVJuNm5iTU9mY29DZnJlMS8wanRPT2xjUGVvZ3RyK2VkWER0bG5sZTlRVzJNYmUybnRpZHEyU2IybWZOWWxENG8yUWJBbUJ2ODFJMDVPTk81NnhES3U2TWNNRWQ4bWxaOGVVclpuTWZiV0NqNmFNS1FwMnJEbnBnZDg0NmRvd3FUZG1CYmdEYnd0UDRldGJCVldqNHZCWk9wZjROZnRjNTYyeHR4NHVUYllabnNyV0JyY2YybkdwYUs1RFRPKzkyaXI3bEhMckZFd3hxdXBZTmZsNmtjdERRdnRqMUREdlIrNTJ6enNZTHJLTCtWT2VzNDl1K1lXOUoxd1c0WnJwaGc4NVZwOUlKdFpRNFRMZW1YUXdhUTlqbWo4dzBUa0lmelIxS0Vva0lFaHA5T1lieHV1RkNMR3RyeHpHR2paNG03bWM5Y1R0WG5iSXVFeUlZM29ZUXh2Q0R1TFN0Z2pyaXp0V3Z2NTExdGlHbzF3ZUxYWDFMTllTclFrODZYNytlZFdMVHRYMGsySkR6VHR5WTdEelVsSjRycmtOSDlOMnVOUm05bldWRDVMU2ZxZk8xTHNqSmFqSFltYjY1MHlaVFZ3dnVrdHVQNXE3NExoTmpwRXNGMHNBVWxoNWtaTGxUVS9SUVRxQzNVcVQ4RksxcmpMa001WUVFRXZKUmZmSTRmTXA1Z2R2U2xTZVFMVWg4RmFKSG5jNGppVTZWWjBXQVI0eHhZbDVEc0hvemZ1UWhvYkhFK2htcTZsRGtSdS96TXhybys1WEt1U3NmeEhEZWNKNHp0STVCYXZRbGx3VEV5TWt6MUw3MEU2SitLdnE1cCtacm0wd1I4N1FFQU9mNVZwekV4Qm1heCtIcFp5ZGhpdC83NDAyZTg3dFNudTVNSCtVNW9NTk9FSithUDQ1TmRobVhEdVZwR2ZDRlk0MWpyNnkyZ2RaQlZYTkFmK01LRFFqT3VMSkpKWGk0d0cyT0JCYnpkWk8xTlBEK3J1TG9MaXVRb0hmMDJzMitsT25LSU1EejRGd0wyYktYNkozcXVhRTFrZmJtNFQya1cxTWQzMjV2N3Q5dnhLQWJWL3ZQY3pVUWpEMlVHNzBRMzZLODhBblVyVTJFWTZqRG84cFBIbnBuVHlmN0JPcndzK1YwTEhYQkovRjZQbDRDYVNwdHdNYzdXUnFqZDR1dTkwaXZsU2VCV2x4ZDZIWHJBWEdpanAvNjZpSU9aNzNpZDNUajNUWEd3QldMWHJjZUpldW1wTThtak5weC9McisyZXZFWG8rU1QzSTNWTEtlTzFQRC9ld2VXUFpoRk0vWDR5SDFQdnFjdGExSlJ1ZHhxcFZOTUQzYjJSU2R2c2U4YXB5Wi9wanNXOURWbEY2elRURHZtaWhnaU9oMHYxSWxsSU9QM29HQnNWcjAzdDd5M1lHNmNJMlprcytyOSs2VzM3TzNhbzk2djdtWThsTTZvSlA3dG9ZekVuUnM4Q1k0bHlKQU1xTGh0OFAyL0oxWGZQczZIa25Hby9MZzE2R2paRk1xOXgydEY5dHlpTVlLMnhQanpJZUs1ZmlnTFpHQytMcDlTbGM4ZXhXOEw4TWJZYmpXMVNlOFg3UE5NL3NWeiszazN2RjdrYkY1QW9adlFYNzFWdnc0SGxJd1JYeTE4Q2NmbmV1MC9rMHRMLzRIMC85TGFLcVViYStURDgveVhEcm0wL0wrZWJyOWszS0k3UFdqOHBEdTI5MlovYnR2cEFPeXg4ZzV0cGZUQW9GQjA4Zy9TaE0xZnBiRHA2Y0pBQmorSEp3YXV4YjRyZnpkNEpQOSthN0dZMTVHRTVqR1hVMlFJcVRIK09ONFdjY0RNZUlic0hpT25uRGZrZG1mOTZEZTgwUGtPQjRqUDIvNHlqR2s5MWhlOTNocGFVM3ZQZTZqSkUrWGk2VTJ2ZXVPbHhLVzVjbXhNU0d2UlVsV3lyaXNLc1ovQzMvb3BxV01pUnJ5cHBVV29hNjFtY2NyQlNUUDhOOUVWd2EzbWpJSXNBNHllbXFuVGVJdjdYN0hQZ05vZ0hQNW5xWmg0NXJCMUNYeUNRZmxzOVB3TXhTUTNndHlxdldsRU03blZ1MjF3Z1hGcmRRcFdQVWxlYmtCMzBOZmFLNjFubEF4cVNTbjFlVUlNTm4zZjArZUNtVTRxdURpVG8xQWdycTdhN3lTam0vR01aSnJONzBrTk5TNWRkT21UNzUwcndhdmdpdXBzaVl0NzV0emp1QjZORlNsak1nRkh5U1cwb1hqc2JkVXY3bmNMZWwzMnF6ZTlzTjF1Q1kvRmYwOG50QlltMmV3UTZpM3BXTFFhK29LcmY3OHY5NmVKTGtZTWVHWHJpVzhVcjk4aWQ3WHNKbVNRcys2R2NkSndVZlZlRC83dUhwNmxLbjM3YmJoQzJCK2tuYU9KYkFTbk1vcHBrSE9FRGNrTm9SaDlOa011SENsWEhxcVdzd0pINEw3NisySE1uWUxhUGhNOTNVNnNPbTJEVDQ3M1Juc0U0QnJLcE1neTdYVmk3TDhyOWhKNnJpbnFmUHVDOVpadG4zdE90dDlSVDllVjZEeTBhcDdpNTQ3U2JEalJYcjlyOVVKbTc2NmFwd1RyWW5rYnVWK29qejVObTZ2YkRTMUt2MmZsbVZsZGJYVGNod1lnWndRM0s4dGRkNDEyQzcyNTVXVjFPSkc0anFvNnhuVHNzTFlqOUs3VzJYMVMvcXQ4TlVCVHNDOWJmSWVmOWczY05VNUJCZkk2NDMrOUVCOEJOaTJDVzVwWHZSdGMzK3BybFBiZi9ZU3k3Q0MxNVQ0NjVsc01mK0E1TWdjbWUvejh1eUg2NGVVckdqOWUxS1hROVg5ODBvWmFNOTYzZTJzaC85dDJnOVRGQ2o3UnYzZUszT04vbW9aM1hMbzVyVnJPZVZycWZucy8zTGVHYlRsdHU1ck9hcXY1WStOb1BBMzRXem1GL0xvaitmOHVKVkE3a3Q4SHBPbUROWFlwOTNLSHpmeFhPQUFmLzk0RitHSzcyZWRSdzlVcjdKQUR5NXFsNnljdXlhVjR5Rm1wUEI3SGdvU2huNSttY1FzVDIzTzZBc1E5cmk0N2hpM21mWnZIWHhtcXhKWFRzWHJhOGNRWkJmbExHU2pyU2owVUJxZGhpNkJHQXhFWVI3cXl0T21Fb3RmWE43dzNxMXpYMG1seFlVUnk3SXhYSjRTZmhBRmQyY0lkdzQrVDdOM1RQWTlLb3BxTDdod3BXb0FGM3JNVlU2T0Rtc05aaDdIV1JNSkZRZzIvUGVPMFpkQ1RSVkxPSkFpcXloRWxIR1J4Vi9laUJsM3NOWGJYVFhWOS8wZjRzVGFXV2d0MEVSNFgxeElZUWpETlZJQnlqVzRCaTVPNmRiWGpRcU44emdQWWxaTnBkM2RaS0pqWjF3OUxPZDhYa0N4VnFqdldNMVF4aHRNenZJZXdnVnVHMGhlZWY4MzJSQ3ZvVWliNTk2Snd0dzFoYkduSzA4UjNrNmpJVFJub0FtajhhZS9uN0VKZTZxUG9vQTNtdE1VckpRN3BIN2tGNmVJb0F0SmVMOVNwVkRreGUyc1B4K1kyVEJQOTkvcC9kWE9tc2lwdGpnQmc2UDloaEJucUhTVUtQUndDakk2TDRwUytuRXRpZ2srMjZmand0eVp0aWpTUERmNVVYdkxIMjYxQlVmcWw5eW1QTDY4d3hHOWVJZnhoWEpXUEhFU04rb3VpaCs3SkR3eDNoeFpLNzZvSXd0UGZWK1lreVNFNFJLMXNtY0tVdkU4VCs4bEljdWVKcnozMUFVM3BPZUw4MUNHbGFNUjMzWHMraG94Ykhhb3pnaUxpanJ2YnJ4dm9XZjBuT0JvMlZnZndrYy9QK2IrL285dm9rMGtnbkwrZ2ZjQm5VYUgyU3M1eHUyRWlSODF6OUFjTkZYcVFobURhNmVOVWxNWVo1QlJRbHZIekFiVSs2S0NmeUx5Ny84UXgvT3RybzRjWFJtd0srVXAwbklHZXdoUmpRZE5uV1pHWDNSMFFZWkUyemY2cUtiVndSS0dlMUdRV1UyZERzVDhrQ3BmcmQ1ZnIxeUx6NXJRNTNYZzJOeGVVKzVhMytjMXpXWUJWYUUzdUtXcTNWYnJhR0svQ0Y0L2xiOUpKL3VSdGxTaGw4a1VhS3g4ZWErZ3ZOSVRNY3VtUE00VG1ScEZndkxpUjVNNXNQalJ4bVNUeUp4d1FDdm42T0ViWVhBTkFWMjl4WWRraFd0SHVoN2Npd0xSdlhnM052b1dNUDI1YTdKTEtPaTZHSjk3Q0t0QVY2VURxZFlmMmlvWGFzcmdNT081MU1pNGpkR1hEamUxNnRWVTRhQUFINGFXMDNJTkkvWTIrdzdyRUlZcDhnMUN3YVpjT3ZNMUtiempqOWQ0N2tmbmhBNEprbjQzMUtIMEl6ZHJVSVYwK0pFekhiOUhOR1NpdzUvU1FXZkIzb1RNbGF3UDZwZlViUldrYU5DNGl4VVJsSFJIYnZ1NGMyUnlPMFJGdjZyVWJDVTErS2lpVmEzelBoWm4vL2E1bC9rZ2xTUy9WdGlleENsVmdUMWZRNmloZWJqb3Rxb1owbDg1c0lKNG84OWs0ZnF5VVh2QnJkWmJObXB6TzFHdGZqSGE2TUw0VU1FM09zZUhhOXFXZFhmem9tT0R5dUhVbVY4N2ZFK05xeXNydk5kNE4xeXA4NW1tYnB3WmRTaTNaUHBnWndBcGd2MVl3amd4MGVIdmszaUQvZEc1VU02TllFRVlFM2pTaDdKSG5vRUtIendkanNGcVN0VXliU3VHY0xQZzhPMVFMeW1hMWNpTnJ5UUFFNTkyenpWZlZwTW5LZmxBcnp6MFMrcVg0RVRQL093aHpUUHFjZ2Z0dWZ4d05xb3JYQmJ5cWlqYXJzVkR4UmdkOG85MVZVUEtlaWx6ckFQa2wyWXRzUlVxM29iSEFYdkNvYk9hRnM5ZEUyRk9LZDlWaGJwUUxvVHh4dWh6WGNnTDhGeXFjcTJzdFluNUhxU0JGWkpqZzQzSXUxdE5CUWY2L043TlMvblprWVR1RjkyODRiY2MwcjE3VWJMNnBwU1A3UWZQaTZUbENrMjJ4VUxxdDBsaG5rNnZYV3NwUUVFWHJDQm5JVnB1aG9GMjY4bEQrT1crTFcvUGV5dGVrNzZkc0ZFSWhUb292emJZUWFvcDgyNTVBTHc4VjlwYzl3Q3MrbEpVRnZQZzhyTzhYVjJadStRR0xselR0THlSZ05MQkJzMzJIZzMvOW9UcDcwWWplYzNYb2w0dU5scU9GeWRBWjNhS09jeVVoSDN1Y0FPTjg3YjZTZmtCaVlvUFB5anFCcGVGQzFvSzJoZCtIZlcyZGlnZDNTejRvckh4allVMFhPbnp0K2gyQkJwZnpTSXRpNUYzMzUvdWRXR2MwalYvVHhiMVlNdWNXUHBHbzd5Zmx0dlJEcVlncnpFdUtuVFh3bWVyYXk1dWdpdm9DaDBJZ1hDTVZ1eVlwdlBHTFNZV3VsbEo3bFpnNXVWOG9pNmJtdjNXYjB1Z3owL3AvUlVxVEdHckhLU1pyWVhXUnQzVU5FbW9lcWdqNzlhYmxyaEJjc09LTE1IZFdlb2RQa01KMTl6VElwTUYyUENhYk9MVGppVXUxYUFNOGREdGVBZFJBTkNPOEhYSXF3WHdWbFBGNHBZT3doZDhYVEhodk5CWlprZ1BzZzhPZW41NUFseVRBRGFhSUtlUHJiZElkWjFaRmpwM2kwcGhxSHVVLzlaSDgwRUZvSXkralBSL2c5Z2hHaXJDY1V0dWpxd1VlemtZRmZsWCs3NXl1TU1DcUdhLy94N3E0SkVoU0ptbTFHNGg0U1ZjUk5WRE5iY2JzZ3ZpVXZlSGtlR052Qmt2dHQ2T1dKT0hzY2hMVFowUUZZTnR2WlVGeW9sQ0Y1dENmYm9pVTJqNVZOaU5jQit0MGFFZFNpOFVmZXo4dXk5MHE0S21LL3VqcFFCVlB2ZW9RYnNuN2grbzdJTUExelluOW5WN25icHZLSXkyVUZBZDZ2UmtYY3JLclhKVi9wWmZ2RkdydzQ3eVp4QS85R3VGbFREUHFOenVsaGNRT2MzakxBaXJMdHk3cU5qWlFxU0w5T3h1UEk0VGhRR3dpbHQrN2h4RGxROFd1UjBYMFNxNVl3RGZwbnZkYm8vbGpsTmZqZzBXK1RXNlJzWWRETFlIREhZQVJFR09UWFpKN2VWbjlZZnlCcUw4cHMwSnluWHhqeGVFZWcvTURQN1gyMXJlMDlFMnltRnN3WGJLWVc3aHR1SUxkS2xYMnNJVitZVnZicXA4MTUvdlJONGwraGltWWRHZm8zcnd4UTFOOU0ydy9MUy9VcWNwamx1TU5zMTdIeG8zTUpXeWl1b0hIZVlqZEhPQ1RnOVFGcFk2S0RnWUxLSXZZYVdBMkNJNFFmU0U5TXVLUCtodDh4NEl3aHRIdGVKQXJZZndscTFGOFhSMnNMUFl3YkpaMUtnb1NrVHF4dy9Rell0SEN1czFpazdYKzVHQzZjNjREK2xjTEJMRGxRUlVQMzZjRjI1cTJuQlVZYkRXZzNtdEJYcXlmV1VmTFZrNVJyZFQ5OFZjenp0UXNxbGVSSkRTNlhNYUt1OWNxYSsvVmx6N3V4VWxncmFXbVEzWjI4Vyt1RzFRb3NmNk1XdXYzYnRBRjE4YTQ1c0p1M2w4Yzk4b3BGalgxMXIyVTF0dCtKTTMrOVYweFZiZGc3cEJsZHJQTmI5cGNRc2JkZThHN1Zjb2k3dmpzMHFWbWtwRnZnT2toUTIrZ3dEVktDSUhncWVIMm5nT3hhTkNoTDlycUhOTWt4V3FrM01YUVJzYTB2VkN2VVV5M2VURjNKZXl5ZWVBQzVialc4V28rUStwWW8vMDg5QVV3RnJQY2wvTW5UTkY1OWFYRVFvd3NQbjhTWjR1OW5XeHhUMVBTQS9zUVpycGxyZlpWZUdPZklJMFhpcStKcW5NYXlseFd4VGlhK29DbG12Nmc4andvZDZKYnlETlphVXVqUEZoWGFHNG5leFpuMW96bUVDT1dCNkpKcnovQTNtRjBJa1c2U0JlRi9leFFTbTdwTzZMaExza1JsbEZncnlwbFNDTGtmUWVseEVBWE9HWFExSmk1amQyVENwZVQzZVc0T0JiUEpUQkFaY3JKQ0ZXVXNKZDgwR3NMZXBSaHFJNlVtdmtJeTgxMTNMM1kvNk9McTI1WHFuY3dWS2U2aDdmNHQ3Vld2OHRHaTN4RHVaY0FlK3FqYTVVZGxWNUZ6cTBmaWNvTExqUkNvMS92REVVa01LZGlLdDVUdy8wbmVqWVNuRFJUVnY1N1UzM2ZTdEYzczlLU1h0U2JwTm82UGd1MFhGWDVOMk5ycGlPaUs5eWc3c1ZTanQ4MXgzWjJiT2FaeEpYck5tZ204VndXVkF5YjIva0dXUnMwY3R2N2Jtc2VZdFJudzBQcWxpL1VRWjduakdzK0tsc3NyamNLTXJJeDF3RlYrM2hLN3MxRXZrQnpyeHA5RjlHZXFZQ2xpcTVObHplbGJ4c2xKVXNyMEZBSG5QRWNVbzhtbEJ6cXBRWXdEZXU1UndSNHc2VmlHMkZZZDBqUDhxNUViNjFweS9tMXc5NEswVktkT1hTSytld0tkL2xsY3E4bnFzSnZjaEFXaVd1QUhlenFKV0VwYmgwL3IybVNKSEZsOTlneTBmT0RIK2MyUXZ5WGhoaXpraGxyaldqWFpEV0MyNUU0VEczQW0rTDliVkVFTnJnWFlsUUZOWkFMbjE0Rjk4ZlNZMVo0SlozWFhPQzhaaExERW9LRkxUV1NwdDhXWm5GVWdhUnVkZzA2RlZyb2JGcUZPQ1MybE1GSGJkZFNWS3Nxd3JQaG5TSFZrejFEdHFhVlhiUHJscWpweWQ0Vm5veUdrVjV0U3VSb0dxVUJQUDlDYjRiczd4NkEvTTU3UEVtcGFsYlN6bFh4NlFrWmNWaWZlRWVyWlpTd2RmTzBDVndTeTlmWlowOVlQb1cwSGkwcndOTVUwM1lGbGJDczdSYmVnbDBWaDdNK05HR2FIOFVMS3RSb0pyM3N4V1diVHl6Y285cXVZNzhDaGlvb1llYUFBSnl0UXFxSGdldERhU0pxTk5BVXlDOVMvbDFOQlZlVWJZbFY3K2d0QXZnYTc2Y29jcUY1UjNTTzhPcjN2STA3ZDg2MWJTbHZXUDI1YldPYnAwWWViWFNIMUh6ZXAyNlZ0WEdEMmlZelQ5clhta3BrMXN6TjZlaVlpTGZ1SGY2bE1hTDVqdHJqSXY1WEJ1OTFHbXo0Ri9FVTZVMUlxMmxIa0x4S3UvR094WnhiV3RmcWZpSmIvQVNubEFVVWd5U1hFY1psbDVjS0pkNlVINEliWlZVQ2R5cHlxeDBoSXUrUjdmZ2NSUmRVN2VQa3BNbVZDUzdWbzVhYk1Ed1psRkduTXQrR3ZxaVI4bVg2Q1FQYmZEb2FyUzRXbG1DcG8wMnErckRoNlkyamV2VUhGZW14NFdydGd1VlcxR3dkdENzc0FRWEtqQ0JucnRVMFgwRHhQVW9QSUVWRG5VaWw1WllsS1BiMTlJcHVKN2h5NGNWTzk1ckNpckhHT3JLUEJUSGdMdGZvanNMVURxN21WV1Zac29zYkNBRWxWRU5ZdWZJdlY2RWFaUk1zeVlZR3YyZFpKeDVDa1Y1eWZSbUZwUy9FVU1qd3FCMDJ5VEFoZ2h2aENjSjQ4SmxFWnZDQWpFQ2RHZUZjK1JlcVkwNW1RTE5CNWVZNGVCN21ScnBCUUh0dXB2dWpMNTBzQ1pUMStTcnRkYVhlVis4dUN1TkNhNXI5SUJyS1B0R1doUGxya056emdteFhsdXMzUURCNjZ5N3JaNzV0bjUvR3I1YnV1NmErRmlGYzMzZXJhN0J1Nmp0eWxkeXJ3QXFjYnV6K0xZMHRjWTNVUEFiYW92SmZTdzlyUFd1dDdMVWJHdTl0dlowc2JCeFg4V3ozOVZjc2kyaGJCSVdMcTcxZzh5dHdnQkZqMnRscXJWOXRqZDkyZGRWQnpMQy9IZWJXMmlqcVZ4czlFR0NYQXhrL0ZMaHFxZk9WSy9jaGV0UWVpMksxOUhVbStiMy8wdHdiOUlTb1dPc0dFMlJJd0xmZzFmZ3dxT2Z0OURSSjF6dUE5OS9VVlhXVUc2cVg2Umh0ZFI1cjRlNmlVdVFkcmszZUdjZWtxWFc2OVdWeUlKbmVSVC9LdUd3TjFpSisxNDBXQnIvV0VDam8zRDUvTDNhUEFtdm4za2JkSFNLSE05enBwUDg5L01DRmhkVEMvVEF6R3BWSThXTUt5NWlSeWNGVU1GSzZ5QUt3NzdobGM0MThYcStrQ2EzS1g2UGkvUWE1T1krSFFmVllvTWZKVE1WRmJ3c3Z4UEdlMU40aW9pa0JzYmlzdURJT0NHbGNXdkFDWWNlRmR6emp0MkFnN253cXI5cDN1QlB4c1hRK2Eyb1k0ZnFueDByZWRkZVNJNHFHUmVhM3RYRlJZOTlkOTQ5NzU3M3JpNjdnOHZCaFFsYnhwM25pc0taMmZsQnQ0TmttL3JuWG5peDYra2djdlZlcDZYZ1cxdDdVdmV0dlY2Ym15UlJmSFZ4Z1V2ODJVKzZId0g3UE53NnFMeWFyd2ZlSTFwaDU4MmJOdy9CZnpFTFZDYnVpc0hWOFl3d1RPSmtxMGNYUnk0amZBaks1Vnd4dTk1RHNQRUM2NG9weXJrOUJMNmQ2SkRPcmg0Q2hvRUx1bUlleWdKd0R4MzR1S3hKR0tObURPUGF3RCtQM1l1OGxoMDVDWFBGYkd3N3drMzByUk9hMWpuOEo5cUdhd2lLT0F2TU4yR0VPMkkrYjlQQS9vQ0syWjNoR29INGo0Zmd6eTcydjBoVFRESnY4cmNNQ0oyWThRSW1DUmtaTm1EMG1FbGNMMllXbFlxR1o0d080aEMyMnRwK3VMTVpad3VwZ3RFZkUzdkw2QUdUQmw0UUp6b0E1OGNBVysyd0Zib2xiTWtqaElpL0FkVDFOQWw5T08zcUl1N0RqUjFjTWQrSW1uWnc4UWhSdDNwMEdsSnZhZ2V1VGtPdTZLVThuWFhGL0FlRDU3K1llOWNtTDVqd3NaMWV6cGpIY0lzcDVWOHhzdzNEcEJ6dG5Ca3h3Tll0TDNDWS8yRjhQVEZkTzJiMElHTk0xd01XMVJBUG1BOWJWbHBrOU1CaVl0dmMya25NMklIakJYYk11Q0d3R0RqeE13WlNvR3Ruakt2dmJDWUlHUXNoaVNtWVgzYk9qSkpFTjEzNE1reGNlNXV2SjNIMWhORXRLMmE4NUR3Zk9NN2lpMkpTOGNXL21YMllBZ3RUdWc1QXVHZEFhRzdnY3ZDOGRJQitOeFlTNlluTFBIUnEzZjNQUTRmNXd0Q01tZm5BL1BwQVNsVStkTTZZaDg3VzFpMzhLNDBzOVBRMzVtdWwwLys1Z04waTJvdVBkSWc3T2ZYaHhXYjMzU2R6c2RsZEpHbGduNXhVYTJjNStFZHA0aks0c3pObUd3S0NmNFF4MkkrK3RRbUdMY3g0ZHVIR1puVFR0T1A0dkdWZWVwcTRmd0pFOExPTGYvOHArTURmZUliNGQ1eGFZZHN3YUlpeTR1aDNHTzNJR0hFY1hvU2VaZjZRRVNDdzhIYjZYdDIvbUdNVzF3WlZ1U1Y2REJjZWJyMERFZ2ZubS9jeDFrUUtQZ3JTT0xHM1VnanM1MlhPWHkxWHRpbXc4VWh2R0QzeWhHMllSdkVWaEdTTHV2VFErUTBQbU0rRmFnbVpBM203czdjR2ZBTzhPRGxqOXBBTi85WTJRbXQzSmY4NlkwaE5ZeDNMdXZoVjNldFJGTGQwYjlrUkNEUGZmbTEzVzl0eTljUU1vM1A4Njl3TFcyRlJUditoYy9iUXdhSUVDNUtjaFo0OW9ETEFqWWM1MjBGL2xIdTFiSXNsNGZIM2lJT2h0K3Q5QWpkaCs2ZU5sK1M3NzRFOVBJNnZSM1hvT25aeXhsQmRuc0ZkRGYvQjIvR013UnNYZmZWZnpLY0FaT1FKOHhoQ1FSZ3pkaHllaytyVVJBN3JDUlRHVEZrV216SDFnREdCRGJYQmlHaUdzRVVNUE5ObXZKaXh2QmgxY041Y2tQMlUyTnRBQjIrSTlHOUhNSG1aaEZ0SW4vazM1T21mWHZKZnpJVTRMNEFxMHQrUUdZWEFsdXpISytaTGpwa1RhenRqR2dzN3F5L2k2ME1RcDhiYU5oT0lrQzhQcUVUNFErZnFvVk96QmVDK2dOK2lkNVhLNmNVcmJKS1I5NGdqUG5TKy9rWEllNW5zK0R2Wks4Zmt5djk5ZkJTeEFielZheHpnTHlTZUYyLzV2eFVOL1JsMjhQZm5BN1RTMm9KU292VEVyWDZ0Z3BzWEJxZUUvV3pQWVRhT2JCTzlvVWUvWW40OVltUFhwZUdyMWdkdDdhMGR0S3l0YUhSeWNmZWsxVE4rQnpQYzJtMGtTM0JDclRuU3Q3cHZKL1kycDlzM3pCZmNHMVpkejVpdC9VZnFiVzNyaWtIdXlscXJUUkR1QTN5dFJIekdvREFySE91aFUyK0lUVU1lS3lSVXl5OWZtMjJyRjNhVS9mNzZXNzBscGJPMnRjcTdTeEl2Y0dMOGxDSHQ4cjhZeGd6OUtBenNJTGxpY3NEaC94VW9wQm9qN29WUjl0RHBudmZQdTVnRDVQOGpQbEw0OXFpVHRQcUZHUWFCYmNMOVdobm16M1JWdjRRRmZ0cThoYVV4UEgzZlNndHp5LzlYdTFJRHRzU1BhcE5BWEQveFRMMWxUZEJnaFIrV3dxWDZNWU9jRFNjbXdkU280eW9uQlpxalVhdER0NGRna29UUHd6U0owcVFrZGtLY2FlSmVJMEYxQy91ODN0bGJDUW8wMHdPMmxYZFhFUzVOV1UzdFZkd2U3OWhSdGV2ODVUb09nODhJRnYrQ3VFblMrTndNQTh0RG5QL1gvL1B6LzNPZVpKSDk0Y05EcDVqSUlrVmI2REVGRDUxZmZpTmYvZXZrUW1aNm5GeHZ0K0gyNzdLR3NZNGdDdWZ2MjNHc08zWnRBU1ZkbElOaWIrdjNSTXJOMFZGK01INk9MKzg3b2VxSHJPeFBZUTFxR3o4YVoxajUvOHN4Qm9mOWdmajZ4bFU5aXkyb212L0kzVFZWN2orSkgvbS9lR3UxcmVvN0llbjdMK2lWT1ByZWU2bXhvTDlnSXpWWDlLT3c4NlAzRDdia3ZpYytQaGZod1IrSUFEenQ3d1QwYjU3eEVTaERzNWtvWnlqTm9WQWZ0M1lVeGw0U2JqTktvMHkzQUtwMnA5SWthTzB4VHhPZzcraWozeC9UN0tscis0clA4M2ZGTjd0TDhnQ2xtdWFHV2hIQlpaZ3ZYOTR3Ri85bXNMSEVKUFpUd2ppaEhUT0p1dzFUeDJYK1NFUFlQZ21uY1Jnd3dOWjNkc3pFb1YrNGNSRkVkQk1hYTB3YTJMR3BSN1oxeHV4ZHozU1oxZWgyeG14dFpNaWZNLysrK1BxVkh0ZXlINzNBWmg2b2F4cmpodzd6aG1xRjJtMzF3TEdabnpaMmRzYjhoRmJDWEgxZ0hEdGh6bk9EczlISmYyRHZLRDNCOHN5RXFRN3NQVEt1SG1OcmhQbnBQQ0kvTm5iR2ZQMzY1UXRlZFA3M0ZWTSt3WU4vL1hvR245bUJWZXNYUG5uejlTdlRlRmh0OWhNWjhPb0RFMjI5SUdIT1M0UDNQTGNMendzNzc3eHVRREVQbll1SFRxVlRKZ2xYdWc5YWU2SWFZdXFpVmtTM3h5K3AxclFaZmVRYnVnbjFaY1d1UHZKcHBRMzFiYzNPUmw5N2owd1ExdUZVYWNaOC9mcnJiNjFJd2RSeit0Tnl0K1Y4cVp4eVRtTG44RVdsYmNXVmNlUUQ5TGIyRmUyWFE3Z2oyN0pCeEloMEh6cDVodytkQ3NGaktucm9GUFQwOVFUZFVUNkpZeENsbXJ3R210WFAvbHBJTnF6dUw0emxPY3hESjQ1czg2SERQQlIzU2FNL2lxZlY3K2JJZ1lpc2NlYWM0aHdQSGZJTDhSTThwNzhhazhnOUVWcWpQei9RejZjZ1FyVkRYNTcvOG5MQyt0czVHTzA0L01lLytDZjhpd1J1LzdnWC82OXlMK0pJd1NJSnQvWXQxblhibE8rV01Ec0tWZEZxOTZMczZjL28zcnFWbmJCcnFHbmlwdis3azJ3MVl2THg4UmpmQ00zclNtZmZINkRWeVg0VFRML2ZWQ213L21Ocy9XTnMvV05zL1dOcy9XTnMvV05zL1dOc3ZkcllJdmM5L0ZoVDYvdVlXZkZ6ZGhhZFczeWs1Y3VNblZQbXkyc3RqaU9teTJ1N2ViM1o4bEtqNVVVbXl3bUQ1VGx6NVJsajVSV21TdlhJM3hYemNPTE1IejNJMW9hRFVHdkVPWWpiTU1RWllYR1dweHRhWGxJa0hxSWZabW9ZbVJzQ0cvM2xXUkFHU1ZZa0FXTHVEV3lFRjVJYmg1UGNLUGpHWVhHQ3EzZ0d2RHloZW11ZlFZdjZ0K09XVjdIczd4bXRvVTRoL3RDQURZV3o3eEt6K1I3emZqWTRobTJZSDVSTXM2aDMvb014MEZqTWQ4TEU5MXpIQ1l3UWZyRFh0NEVYT0dmTXkyVlVuaktheXlneGlCTTlNTzJ6eWd3TFBZYVMxZWVFcnp3OEZCMC9QTUN1eVN6K2haaVNFeVoxbXcxWkVJVnVmL1hodE01ZmZuUHhiMmF4OFNMR0MzWTY4TWhKeGl0R0R4Z2JJb3B4N2ExTkRnL0dTUmd4OXM3ZVprUXMwclliR3A5SVN6aDh4YjdDazl0NFVXUmJyUytiK21OU3N4NWdLNGI1Q2VtSWNIWHRXaU51UmJUWW43ZTJZei9kNm9ucE1nK2QvL2RYL2MyaCsyYjQyOCsvdmlHLy9wMC8rdVgvL0FUMUd0alZMN1crR09hbjMrR0FzWjJVUzhEVGVPZ2tybzBBeG5neEdsRm5QczRYRElBeWd2a1poSHQ3YStxeHpRQTdnV3M2ZzFxb2wrQ2pnRzRXdVhZUW42R3pubUVTLzBLWmJuaGtHOFEyWElxVE1EOERPOGluOTdiL1oyY0l3c0JCNTFiMEFQWlNXdWhIaDdiL0lCMFZsSFZlazlsL2RpN29qRTM0aUEvUm9DN0pHVzBxRWZySXBGdzlic3lxS1dmLzdNVHluaGd2d0ROcW44ZUozblBLeGIzLzdOZ0ovci96VXQydXVpR2djbDB4ZTF0YTFLWkFHV0IxbzQ3YWNhNGVsNGg2MmJZTGpnRXczMU91SHQvWVdjVk95ZFdRZTgrMzQwVDNvNGZPeVYxVW1SWUZINnBMdElYaUZqaVVLSytxWkw4Z1pmc1ZZS3FmVEMrbEMzVTZIVDZzV0JlbFo2NE01aEJxZXBNZlZrVE4wQmZZQTROY1pBWE50WEpnZERvZG1VTk11QTlpdEN1b1krRjZ3bmdKVk5HQXQ3TmpSaWZzOTE4eEEvUzRla285WU95bkNIaW1seEJ0TUQ4bFRwMy9Ka2ZMZFN1TUVodWZQNjl6Y3VKYnk3bXRIa1VRZGo5djdDd3VDUHlYRjNBRlpBeStYdEMzS2x4SEVGRzY0V3IrZ3piZlFUbmptbzNTZEFWQzNsZTBybXJhekVQbjB6Wnk5YURpYm1zZVlzRyt0VFpGSWUrdk9OWkMranZpcUNrTTFacFpWeUV3YW1Ya1BUMjVxaFhWK21HMVRRMlNSd0g5VFNnK29za2RSM1UrOXB2TjdsdngvQnA4RVpzK3BvanlBczdteERBWDFHeS9sYlQrem1UazIxdkhabjRtSHFaRTN6cDJNcWVFT0ZGYmpwTFpmL0toNi9SV1loZ3E3ZlRmeFFtdkw1UzdoQzBDMVFWYlZiekVEZE1FSFpYMUFrZjJZZzhmYlRvN1VqRW1nTnB0WGtzalpoNjlRQWZld2Q1V2d4VDRxeXZtUzZQZks4YjFMTXNPbmhYTkYvOW1SaVhoTG14Z20zRDhQWm13amt1TU1JKzZCN0EwOEFvTElnNExBVUMxTDEyaGpwMUFaWlFwY2hucVNqcHl6a091WHVIbXpIK1lkZWdGRFBJMk5QeWFOWmx3eHZ4VTlkTmZmU2c3b3IvQjZocFVHS3BTLzZlRzF2NVRuQU1oVjFRZU9nZ0lzMXdWd0NSMlRBSEk2YXhCVHRUVThXbHRPTmRTY0NGM3lHbG05cHcvc21SbmRYdnZoUm9FeFNtd0R4NHhDRFRaaDQ0ZGg0Z1huTnR4MlBDOXY0YUhvYkpHeUhXMVRXM2FTVlVTcEwzUEtjdFA0d1RGMG9LUWhHMllCQkplVFVuSHlvbGhROU1DdFloRDN3NERHeW5KMVYzelBHdjk4Z1VIdmg2WmgwNURNRno4ZDN6eDMvR2J6ZTZzNWRXdnZkL2lpLy8rdGY4YmJBQjV6bEcrL0ZKenBpQmZhS3RSemVPUStabkdEanJ4aHRUZHF2dWRtT3R3THZXSVZnMkpGYWFjOXlEWmoxZjFXSENWWHZBRXl1bDZjUWcvSE9zZVNCRTBFWmFEM0ZGYTgyL1RYaHJpdGFSemFIQ216bEhOaWpyZVFRWDYybnNnN0tidDQxckFyZkg5ZUJ2NnRRU1ZFQjIxSFhzMnNJcnp1NVFhZjhhMDFlT2l2UzduWG1MNzhWbVQ5K0xKRmt6b0t6MWhXbXpYZG1WelZWVGc2NXRYcEVkUmZGRXU2MlBSOVhkWlVzV1FyUnlEcXhpanJXak4xWVVxY2JlRncrcEM4TFYvbDArTHhJQnljOVc4UTc3dEcvWVcrWitnYks2OUpsSmdHd0s3YVBIUUNmY0Jkb0U4ZEd6TFMwTHllK2ZaK3piWENKTXpoWjhoVHNRWWlha0k3dk5mR28rUVdmc1RIdkVYd2lPS09YNkFlb1NwSitXVG55UFAzRlEvWWg0NmFaeFB6MEdsRHBCMHhva2J6SDlRY3B5T0hRUTF2dEp1QWhlR2ZERnFsVU0zZ3hvRTJGZElEU0hTd2RXUmlrRzZlSW5KL1ZkSEJVc0ovTzNSUVpvcHR3ZUpqakxmbHNCaUphNVlDUVBXdUVPTk0xUkNlQlJjSGs2V3E2eEd2RENNSGpyM2pVQVYwMkFvUjRJcHI1bnlNZlpjaU5zbUcvdjZFSFRPT3J1OEZHZVBxcmFKaTZXaUZYYSsvbjhCQUFELy85RTdmVWJWN0FBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:30:59Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798853460"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 5C4U3FTCCX5EFXMUBQRBNAKPUDGOIVQLYYM5KEGV3LTTU6FI46RA
    zaentrum.io/values-checksum: 0dce7f1dbdf2c3a3676aa533bc0769aa
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "809"
  uid: fe88566a-f893-4c95-a0f0-9248640644ac
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzh6OWFYT2p5TFl2RG4rVkNyOThvcm9ia0ZWZDFCUG5oY0FHZ1dWVkNWa01lYytOR3d3cVFFb1EyNkFCbmRqZi9SODVBQWtDV2E3MjdqN1IwVkdXeEpERHlqV3YzL3FmdTlSTjFuZmY3czd1K3U3elhaeiszTjE5KzUrN24vRnJYdnkvWUozQlhia083cjdkQ1p6dzUyOGMveHNudkhEOHR4SDNqUmQrLy9wRkZMOXdIUDhudVB0OEI5MTMzaENzNGJyQWwrSVB1ZjhhWjBXOFMrKyszV2xwWHJnUWZ2SjNTWVl1dXZ0OGx4ZHVzYy92dnQzVnIvaDhsKzZLTmZySzJPMkw5YWMvM0N6K0k5dTlGaTc4L0luKzhZZWJaWi9jTktnLzUrdWlpTk13LzhNTmdsMmFmeXAybjlBdm43NXluM1kvUHhYUit0TnkvWHFJL2ZXbnM3dit6YzNpejU5MnI1L3lkZkVwVHNQWGRaNy92azVkRDY2RC95cGU5K3ZmL3p0ZHhtSDZLVTQvdWNXbnFDaXliMy84d1F0Ly9zNzl6djNPZnh2ZEM0STQ5T2JkNjZkalhFVGYvanY5aE43MUNlN0NPUDMwMjIvN1Z6andwUDlPMFlTL2ZmSmNmN3ZQY2p5dmRGZkVQMlBmUlF1WGYzSmYxNTkyUDMvKy85RzBpdjFyaWlhVWZOcWxuei9sYXp5alR6RmQyZDkraTlZdysrLzA3dCtmNy96SWZTM1FwaWZyd2czY3drVi90Nmppc0g3TnljNmc0WEFYKy9VU2thZjd1N1I0M1VHNGZpV2ptL3pRUHVYcjE4UDY5ZTd6blp2Rlp2MmNnNEMveVpwdmd2VmhEZTgrMzIzMzNycjU5ci8zSERkYS94Zi91eUQrenYzR29lSENuYis5KzVidUlmeDhWNnlURExxWUN2NVBQZWI2eXovbTMxOGVsNzhYcHdLTkdFL3NiajNLQzAyRmlTYVBMY2M2OGNCKzNqdTJsTTBTYys5WWVnNnNSVGl6ZVZGT2l6OW5TeWtEc2JUM1JvdndTUlZMOWg3WEdxZCtZcDc5Y2d5OVJJazkxZHkyZnA4YW5LL29oOEEyWU92WkVFVGUxSVIrT1Q1Nkk1MHpFckVNQktVRThwYThGNUo3TkZtTWZIVjc4Rld4REZRbG44bVQ1bTlCT2ZxeUZIbkpJcHlOcElPZkdwRW5pMmRnR3h3ZVZ5bEdRRFVPWHZvY0J1clhFTjhuVCs2Zlpla0FZb2x6MVZXNEVzd3lTT0FHTEtVdmpyVXE4QnJJMHNHUHBUT3dGMkhmL0g3WVJobFlxejFhRzIwYVpJRWFzdk9KL0tsMG5pWEd3Yk9VeklzbDhlZEt5WDNoYStnbkloK29xOUN4VHJtbWlva203L2JyVVI3TzBEVkxOQjZ6Qk10akdBaVFjMlV5dnFVcW5nTloyZ0ZMMlFKYkN3TnJ2SEZWWlE4RWN6c0xzei9YcFFUeC9PbGVrVDBOOTJhaTVJRmxvbkhBdGJ6ZEEyc2NPY2tKQWhtTnh6aG9VMk1IbHRMWnNYaW9xUUROOTg5MU9XSHVnMmQvWkVJZmorMytDWTBUV09PdEp2UGl6OFhBZTlHNDVNbU9XWXN0c01NV1RUMnA0ME1nVHpyakcwZEE1VE52YXhhT0JmT241YVQ0YVhOUFM4c0pBeldDZnJJS1hmczU5Skt2b1dNWmhXdmRoMnZMNUw2SHUxQ2JaaEZZU3J3dm1LV21LbHNnUzhyTFN0RmY1RWt4cy9XRHA2NUN2TWJObU02dUZleVgxdjJlUEd1ODlJUVQxS2JIRUtobTR0aG1Ic2lUZUowbzBFdlJQbk1GZldlc1RYbFJrN2tDcUxBRTFwelRaSDZ2VFlzL05YbThCTllKT3ZZY3pyYmp5TFBNczY4cWlLWXUxd3JPTXlEY2gyZ09qcjNBWTNPdDhjYWJtbHV3Sk8rZHBXYnB5UnFsQ3hHZkQ4YzZIbnpCNUFJVjdzSG8rZUJZeHRZVHhtY05uVWRDZzEva2VCS2krelgxZEFBQzNLT3hCcmFlNHpHcWNPOElKeDZvcTFCTDBacU5lVDg1eHBwOEg2SzFKdnpBM0dQNndHUG1RbDBWRXhCUHZ2eFlTcmxyenprMGY0WWZrSFBYck92QlY4M1NzWTJESDdPOElDSjhnK1V6Wk95eVk4MWZBMXM2UHkzSEpiQ2xneTlBemh2cDR5ZTBialphVitNQUVpZjhzWlRRbWNKclNNY1VPNG15Y1VmbTBTKzE4S2ZOMTJ2Y3pLV21SNGJXbEtPN3ZENDJMeEU1MXdLWkl5aWNhNGw3djl6dWZjSGMrSW5KdlNSS0FaWmIrcjdKMWhOQW9qMXdvV05MUjNJMnlIaTFaSHdJVkppNDFqd0tWSWo0RDZhZCtndzE2emh5YldOWDNZZkdqdDRQWG5hRUxoSXg4K0pKVE9kUjdWWG8yRHBFL0FOc2NzelhncWxaZXBpZm1ZV21pdnVaTEoyQnRhSzBBUGYreUlnODlSak9sdndPV0tjamZYZTlYbmYvL3R3ak5QNGYwanAyNlRvdGZpOHkySkljaDZjd2t6UjFmdkJzNmVBbDVqNlFnN09tektHZm9wVXpKVWVZSHdKcnpNMWs2UkhZVXU2TllBSEk1NGZGVXRvQVc2OVhHZGpQdVRZMXlnQlRtSFR3VkxoWkx3bDFyVlJ4KzJLSmV4ZFQxZjNUd3RiVHdPTFJ5VHgvajZYU0UwVDB6STBuOEVkUEdFTXZSUndHY240cHZRSjdpMDhaNGlEYXRLTFNiYTZwN0FrOWhvNGc3Z05WeWJ6RUxHZXlGUGxKY0o3SkVqNTFmbm4vOUJTTDlZbEFITUsxeGxDVGRTUXQ5bzRnRnI0cUl1N0thVEhoV3BqNlpMTGkzemRjT0V2MWd6ZGExRlRZN1A1azY0MkN2ZmF3RXpVMWdJRTgyV0xKSUk5YjgyR2V1Y2ZjR2wwL2xVb1h2Wk9NbzlEaVNYc3N6RHVRUkNQdk1FL2RaMnY0Ukdqc084NitkY3FRbEVKamR3aFZJd2xjY1c0OHhsa3FIZnlSUVNTamRkd2pMdk8wWkRtSFVUb1dKSE1qYTBHMUMvTDlTakEzbmpEZStxWDBWVk1OQ0JLRjk2YUw4R2xxUUQ4WlIzNjZEWjlmSnVGOE13bjE2ZnprcVpEREowK1dzczZhY0g1cW5nTVpjeWtPMlByZXNmV3hKa2VjeDhQSXM0NmhyaXE1SjQvcGRkdFFpN1ZxTGp0ZzhjZGd1dTFjTXk0RDY0Um9KV3Z0MVFWbndPK01DRmRDNnpqWjBlZnN2WkdSZ1FSdUhOdklFSmQrV283UHdKcVh3RGErNHoxa251dFA5WU9UbUdleXI4Mzh0U1RpZ2lrNjlmclJUOFFZMk05eHRSZFlrcUM5TXdIMDAzbm1DZmRmdEtsemtwTWk4NUxGbDc2ektDYzhERlJsNjloR2hDVW5QZ2VyTDBTQ1VkcEM0NG9ub1ljNG5UMC9PdFljZnFlYUFmc2R1WTRyWm9zczhsVm9BVnMvb3pYNUhrdEUreGt4WTNrMG9LK2VEbXQ4YmhkUG5tVnlqbVZFZ2ZyNHBYNFg1WGc2R1JQZVgwMlc4Smo4a1JRNVFqWE9NZnRkZFYzdVdEcjBwcy80ZVJvNnc5UEozaDJaTWFJSFlCdElPbVZlS2VKNzZYeTIrTDJFWnMrK2FtNklOcUdqc2FJOVB0ZlhqWUw5TEcyK3I5YW8wYUNiTTBQSGN3Nm1laFNvWnJwKzJUMXA4aVRVcHNiWVYxZGZORVdIemtpSER0WnNuOE1Wcnp5NzZHOUVONm80OGt2RVQwOWp4TVhCVWhyNUNlU0FyYUZuRXY1VFNZOTRFdnFDbVNNdHhCdHAxYndMeHpZMjd1TXBjaEl6OTgvMDNmSUVTNmhaVXZCT1lwWmVZbkpFYy85NnVMTDJIRG9ibnFvZ2FVU2VvM2JvQnorN3UvYS8rajV5WHlPNWtaVkIrSVkvMWJNZ1VUaXdta3RJVWdiQy9SNmRRY2M2SFVBNTJRWlRuZmRIaStvTUh6M0JrRHdzZ2F0eml2YTRIbS9VK28xWm8ycU5pZmJkOERud3FHQ3RvRHJMMWZxM3hqdzFEcGFsRko0ODJTTk4wa3ZnSHFoSUxrN3VlNit2TmExZC9UMmliMFlqdUp4NzV6bU9FRUZIS002QnhSMGM0WkdjaitsODU3eG8vRHlkODk2U2pNVzN6VU5EbSsyNXN2VFVuZyt4YW5SVkhIbnhHUEd4eUZQRjlQb1k2SjZjeWY3NlFoUTliMWFDUHpJTHJMbkkwaW13Ukk2Y3VZdDUxOXJJMEg1VSs5eTVadU9xNXNZZG9mbUtoSDgvZk16NysvYkpIMG5RWVdqR3I2ekhsYkp4QkpIM1VzTGZMM25NcmpVbjEzS296R2o5aHVRWHNraUkxcmdOU3NSclY2cFp1cGE0cldVbVhWK2tSV3V5c2ZVVFpHVk95bWY1OGowWCswdm1tbm5KUEE4c285WmpmQlUvdjdJdVlrMGVZOTJxUTh0Q3o3TmE5T3BZQU9sSEdaS3A3Rm95MzFNNk5RN0xkSDd3WWtTakY4OGMySXRhb3ljNmpSeWxTSVlUUFlqd0JUOHhqMGgvZE96blRIdDR6TnJQTmc2K0t1YWVFSXhYSTZsRUZ2VkNFSkYyakhXU29NUERaa3VKODBaSUh4WFQ5YXFBNjVkZDJDTlRkdDVvenVGOVptbEtub1NlcGR5dmhBSUc1MTM0M1BrdEVDTG9RWFB2STEzQ25pZXVoU3dTSkIvbWlKNjNTUDlZV09OeElDaGpka3hkSHI4VXpER2lCMnNrSFlETU56eDd5ZThjZTc2enUyTlNsUmhZcHhkc3JZNk1nNzloK1Y4OWJzNFJvdWMrdnY0eC9MM0wrNUQrUHViUUhpQTlvcEV0NkgrdXBSL01rdm5CUzQwSTZlRFlNOUdabjJ2eEVhaDBoVXVMTi9Nc0pRVkxyZExKTzd3RXlUaWxCS09lT1JPNnJIWEtXWUt2UXp4bDcxcmpMZGE1SHg3TExuOWt6MXpsUWJzODkvWC9CYkxZSFVIWnVPb0tleGwrTEVYQnNiVUQvZTZBTExxQjUvZnd6NnRuaDR5RjFhMTc3cDB0SjhYTW51OEMyeUI2a0dWQVQxWEdQMTdNOHkrUGcrcXdnKyt6eUhtY0lYbHJtWWZBWG9pRW5xaE5NZVZGLzloZHUyRjUxdG1EU2w5SHVnSzJoUndiMll4UjVKY2RHMHFPaU5kRDF0RjRrUjdPZURpMDdPbnFIcUxuS053UDRzVWd2SkYrZDJWOE42MGQxZ3NTTTBWajgxUDRRdXlLeFpYOTB5RVFJTkpKeHpOcmZ2QVNrSUV6ZHdDMnNabU4wTGtRUzJBRkdlS0Q2K1hYUFZERmpTdVlKYktMUVFKVEYvSHA4SmZXdXlVYlFHSWl2ckx3RS9GK1RieFBBMk5HejVhT2ZnS1J6SWxuU3o1QlkzVmwvb2p2ZmVIaXEvTDhZOGEzOTNpcDlFYlJ1UGQrbVd0NWFHYkVXL2Uxc2N1MVltWUJHS2p6M2N3YUgyWTJlZFlQWkd2LzlYRm5JQjdTaDloOUp6NlZtVTE5S2krdFBhZTJybmowaEZQbWpMYjdOZEpmSjc4MG50S3h4aWxZWWo2K1FlZUpuaSs0bmhxbHN5SzhrdXFTcmUrdTdEOWRvNDUrY010NVFicEtqMXliTGFYSy9sdThjTWJQbDYweU44ejVZckdhSzMweUxpRCtHdFZQeE9MN0JmMlQvMEVDb2FjYVMyQTV2WEtTakFka3dEcHRWOGptZU5pRmpQM2JzcW12N1RXMVJVclhCc2l1ZkZnTThaN0twbGZtTHkrSytHQ1krc3JtREgzVk4zN3FFL3NlVDFpNjJEaC83U3lkSzM3MGZjTlZkRURPcjBMT3dDeVpsd0RKa2RUSUhPdDBYbEh2NmczMFZmRmo3TzBudXJVV2Fxa1UrYVA1eUJ2cFd5MSthMTB5eVRERnhXb3JPcFlwSWpyai9ha0UvWGlBem02a2c4cERqUFN4VldJbVNQOW45WmJLQnRPbmMyei9CMGovV1I1RFZ6REhsWDhGdmY4WCtjRjF1VUZ0dWJZdjcwSTN3bmE5a3lobnNETDNRVnpyU05tVjk3WjFIeHBKNkpkZFBmWnVqNDJIZFl6RXZBK21lbVJZWStIS3V4dGREUEZkZFp4NWlZRjltczh2MnJ2SGdTT0QwMEc5ajlMZlpFc2lpRWVrMi9LZXBTTzYrZkpqT2RuVCs0ZjRXY3Z2Uko3UlM2Y2g5cWxYK2kyVURuNjZxUDF6Z2NYSHdINy8zTjdVdTZaenpyRjFMckNsQmZZenZ1eENyWlFpVFVVOFNva2RldzQxbGMvQVNDZDJhU3h0SE94WFYxN0Jjc0tqMzd3VTJ3QVg0OExSMzhjQUJnK1gvRmlUcGFOakd6dkVmMXpWakx5cHNWdjM4aW02RGlyMmgxNDh4Kyt4ajU4djlaWEVzV0FlMkRvMDFhZ0U5bnpuQ2FmdDkzaHkrdjdRZWVaVjJYTEtnc1RjQTN0K1htRy83ZXFTWnZBNHBTbXdGNzB5d2FkeVlDWkUwTEZPbkR2dFh4dHZwSE0xelZRKzR0N3pVT25KQnRJRkQxNWluTC9IRTZGak4ySjdGOVBWYUY3dDh5L3ZsNStZRVpqQ2dmbUpaZVdEMGFkUzZRazZiUHZnNnVkeHJzVkRiMlJ5N043Tk8zdm5KK2JaR3lGOTFLUStXUzRNVkJFNEZwOHpkbjk5VGNkbmNYcU9CODlFbHdleWRpaGFTOTVQSUxkZWFqMDhadEp6anNEQm01b0ZXUEhZMzk3MkxWNmN4WTdQZUpCbk5McDVMNzhnNzZwMGk5a0lSSDRzNXE2bFhiY1ZwK2hNSTV1UXhuU1FUVGlnNTFaeWpOcWdmWFJSZUNOekh5aFNGS2poRjAzKzZ6WXJNMy9Pc3llM3ZMUDN1Z3U3NllvL3RkYnJCYW9ycVBOb2R2a2VHS2pQZUU0ekFmK096OVdMTU03WEw3c1E2ZVRnRjJVZzlRa2lmYW5aYzVQUkYvcjBtbWx4U1NkTEh0Rng0bHArZmtFZmdzazVwZmpGc1ZhSHhvYmM1dHBVaDQ1bC9QQ1NFOUpIa0cwQS80cHRRdVQ0SE1tUDNCUDhRVDJmb1MzcXp6K0dub1g5cUl1SzE3UjBVK3FIL3ZCMXIrUFBiOUFFdmU0cVhZenFhejZZTmk2eUN0NWMxOHVZNWRYMXZZaGIvclU1U0lJbm5IalBNdHMrUFlaTy9KR1M0L2hYWjkxdjRYOUk3dnNDUEFlSXp5c1Y3NTNuamdWNzlIUnA0NmxLNXEycWZVVHo1WkUrVkREbm9DYytjanFETjMxM2IvQkkxU3o4cVRFMlZGajJqT3ZzMmhsOFVXSGgyb3N2Mm9NeWRXK0tqVEEyemRRby9JN2RUdUxhOE5HMU5hUS85c1NmYnVPSnpENWMySVdWZitqRlVvNDk4K3FQdFM3NTluUGVpUDBRdXI4ZWcycU5rVjdUMFgwb1B3em1qajNwMGRmNjQrQXpxK1pmdDhmTnlMcFMzOG93blZEZnpkT0Y3cCtBREhCODVQZm9Yd08rOWVMeVdiZkc5dDdrSncyTlhWN2J0U0dJbk9vWmR5dDdxbU1QejNydGRlbmdUekgvaWJ3SHluT1drNDJtUG9hZUJjKytBUGVnbEdxL3Aycy9oemp1TTlJNVlDMXk0dWVXQ3N6UHNYNGpuUU5WUEZZWmo4RFdCUkpUZis5NjNTcWJtMzFtZUV0Um5aY09iVmIra2g3Ymt6Ny9rYUhQcWNKN0l3TmUydHFkT2FSditvNksyWko3UW5xZm1XQStldkEydXpEWVBENjVhSDBmZHVHQ09kKzM1bzZnTTNOei9ralM1SUE0d3VQZXFlMmQydmMzTVBhc2I2NlYvNGs5ZS8rWk9WSy82c0E4dDdQa0lnTzBlV2FkM3pZZUkvdWxNOTg5TTUvTGJFYktyNzBxSHc3Wk9Helc5WEJPVHVFSjR5eFF4ZEsxeHVrc21TUGQ3K0NYeU43aER1eDZ0UEx0d3F3QXRoRUJWZUVjYkNzTzhQUkZ0Vlowem5Xc3Jyc082TG82TndWZkU2amlreStJKzRHNVZia2xlQjJhMkRzNk01MzRwY3BIZ1RyZnZaRDRKcU52dkRjWGlPd1JlT1JoTU5Velp6Ulh2TVE0ZWtJclBsdzBQb25xdW9ZZnVpclNvL1E2Zm9wMVJtc1ZhcVgwQ2l6ejZKY2tzNXRrd2Q2bmZ0bktjK3JOeEsxcFBmeXYveHJJMWd6V3A1NDh6Vmhhb1hjRmRlNmhpZXppVXB2T015Q01kUzl1WjV2WEdkRFQ1ekJRb3lpZzN6c3B1ZzluangvOVJCUmN5NEIrTE8yQlpXNzk4ajY4bGlQcEN6RDF0bkRmeVkrc3NyQ3hueGlvSnZRZjV3ZC91dTNMMU82Y2d6ZXkyNnNjUk9VcmZyWXZtQno3UGkyZGI3eVJCUDFTQzUrd3pKMUhnVHpaZVNvOEIvSWs5cWY2QVNRd3g3N2xoR1NrYS9Fa0JpUDlFTmpTR2YzdENTRHhWTGdIcGhnNXdoejZvK2Y0YVRuWjZmVzZqcytPSUI2QmpXUEVXMkNCS0xCT25LYWVNaC83Vkk5aFlJMHpuOFpkNlpyOEpEbUFjNXdMV3ErYnJKZWVjSUlMNFJTNUZoZHJjbGovaG4yMHF2bUFkZHRsTzVkU1M0TFNJeG5TclR4R20rUXQ0dXFHWnJ5VDJNSFA1ODhHZXVaU0M1K2FOZHUzZit1K0IyNW50bkZ3QlhPdnhkdkJiSExHWjlPenI3WHQ4RVRwOWhIWUlUb2JsZTdHK3dteFlXYXhwR1A2dE9mUVQ1OUpOclRDeEFCVU1YWVRjeE5NbjNOdE9zZVZEbzY5Q0oybFJDc25WcUdYbUJCTVNVV0JuNWpuUUZYS1FMNU94MEExN3l0NVVkR3lhOC9QZ1dXV2xJOWY1TlZVdjJ2eFpTNldqL2hYb3FURUR5ZHhhMXRDL09nMXNIVG9KMk1ZcUNUR1h1a042QjJ1Tlg3d3BtaTgrSjNZVHAvSjBzWlBETTJ4eGx0TWsrZGRsWmNseW1rQUhjd2pwVjB3Tlk3ZjQwbjhmYlBpNXk5T2pKOXRuWEp2RkVEd2lHUkRrSG5wOHhkTktYcm5naXNKTHViQkIrZzVybXBHaUsvVVBxOUg3TWVHWHJvb1ZvSzVDV3c5QzZiYllxV0t1V3ZOeDk5aktmRXh6K1VqTDBIbnh6aWd2ZFNGOGNGTFZsUkhrcHpacW5tT09ZVkhzT1IvVU4zdy9CM2JaUE85YTRGRVJ0ZW9KcEpYSmNtNTdNNDNqT1VFbEo0dzVoQXZKZkxkeVB4TjJ5ZUM5aGpQcDdXdmt4MmErMHBWU2w5WTljVk9xa3FLN0drNXh2bEFsM2wzRW9sNzFybVUwYUhSNmFxWWNUUzQ1ay9MU2Z4R2hkUEJWVVVjRDJ2SGw3T0RZNXVjKzBCeVJIMmh5UHhINVloNEhKSUpLMkZlQXN2Y1Y3U0VyZ0VqUGZKU1k0WG9FZWNXQ1FvZnFCR1N5VitvWCtDbkk0aGJzRHlpczVPZzgrTXFJdWNKQlVUeVJFdk4wdHRrR2JDTjVIc3FSV2lmL1hNMWppejFFMlVmeUR5aDk4U0FPSC9PRkRlZVlFQU5jay9Bam82dXJZL0pIc0d0cVlxdndFTDdQVG01eU01VjhYaVd3Rlo0Z0hUcjh5NThQa3NGbmw4OUhzS1BpSjRCSWsrRjI2VUZ2bnNqdy9RRmMyc2tZdms5bm95ZU45THU1eUtyZEtpRmcvWmRFRXZ3YU1qMW1xUnpuUHZwY1BQY3RjeEdEeWdsRyttYzNzamt0S2tPcTZvZzA5UjF2enlHaG1yZU0zbTlrWmR1UTA4VkQ3NnFSNDZRMDJvMGtvK0NheFJVdWhaTEtVSDN6TEFPZzJ6Z0tnYlVWS25VL0QraFkzcUUyNzRLSmczbkpGQ2JvYlp0YWowTzBWaTQ0RTQ2L2Y0WVdIcnVXclhPOGtSc1FMajkzcTBPUzJzNU53S1cvdUNwa05RcXNMSU8wekJhTDUzM2x2d0lXRnJjbTQrcU1qNlpLczl5YXNaSVQyYnBrc1F3ak14SHZGMHhsMHU3NWxWVnJzaHV1SkpxRzJyeDlVcXEyUWpQQ1FLWno3eTRjNDVNN2dueFlRKzlXeFhMUy8yMTJSdkVRM0NlV2pJbU9pcTFxenR5YmtpUGk5WXdXNy9tRjdwY1FXUXUzTmR6UzJEaFdBSHM2RlUweHczTCtCS2RFZGZXSVpBbk1jMk5xK3psVTJBaGVsM0U3V3BPY2cxVCtWbkhSUHh5RW4vSHRSTjZoUGlncnBMM1B5RjlnS2xicUw3WDVJanNpK3FFV215ZXY4Y20wcDIyOVR1Mjg1MWo2OXhzcXh4OXBhNWp5Sm9LUTFidjdaZkpoRC9TYXJHcERuM2JSUFN4eFRrQ3lmSHFYRWxsM0RGRStydG56bm1RZ0d3dFQrSlpUMFVaWFF0RTI1bVhOUG1FL21qT0ExdXJxN3VZZHlHOXFLcWd6UHlTM1F1TjFYR3JaOXo2emlaT3Y2enVZYy9sWlYxT2x5OTBZMFN6RVpNZmxoaHh2WjV0bmF5SC9wcjRNSTdWczNUWXFTejJWZkVjcUVFSjdQbkprOGZIbXM4cWxRK0YxSFdRdmQ4eCtSclNkUFdvdkt6NDRNZHF1MEJ5Vk1EUFhDRlp6bFYxRDFWdHpRellFT2ZpZEhPTWg5YkhWNVd6UHdvT2ZtSzA4dWl1MjJEbzg5ZC9hUXFsR2RVODB3cGFyS2RqWHA4c1FnZkhJREdQQ1pHTThBVzRCVXRpVC9tSm1RTUw3V0Z3YnRlajNZZElMMmFxVDNQc3Q3SzNOQzgzcFBWc1VvNXpJVldrUDhFRXk4RzM3TEJFekVGTjV6VzlZZDgyV0U3MnEzcE00KzlzalEybU93dlhSaFdZTnBaalRITkQxN2ZwdUs4eXMwdEhldVlsUnVZbHdVdGdnY1Mxdy9vOFhmSnpiTzgwMTVFOFFFYm1hQVd6ZHBkVmw5WGVQVDZHS3dVOFZMYUJQOEo1L0FLeTEzQnVnelhPUENUM3JWTStpeVhKVHdMZW83S2YwdVpGSFdGbFk4L2l5YjltbzVwL2RzL3ZNVWllWThyanVuNGE0WG1SdmJwSVA0MmxCZjdlbmlOOWxUTVRNUThzdnJJQnI5WlFFYi9MdTJ1byt1dGkxQWg2S3JmM2hmRFF4TmhYaGQvbzhkaW5JYWZ6STdDSVh1Ulk4dzJ3NStjWFM5eUNXa1pQOWtGVGhidHhCUFBzYy93QjZkQWRuV0VKTEdWcmp2UXNVTTBmeURiQU5HZHlUNTFjSWVaNTh4enhrNWVXRDJmT2VTTTlBZ0syamM4K2Q4MkgybE5ieGVZY1VGOFM0ZTNtdVpVblZMK25YbHVCMGRHK2dPVVYvb0Zvc0VFZlNMeVJSczcybzdKWUx1L0RUcTByM3JOWmV6K3hyNXV0VFpwUmZkSWJTWGdmRWYydWwxS0VmY25JanFSNUpXL1FLS0xMRjJEcmdtdk5hLzNpbWgrMW5zZmlxczl3LzBzK3cxWis0VGpxcmUzcXJBTzF4em1QeTg2ZWNOL0VHVHJ4cHVzK1JlWG95K09XUFQ1TDRHRW1YTVFRbjZwOG5TYm5vNGtCNEp5YU9qNVg1ZlZNN3ArYjd6akgxbE5nR3d1YTg0TnRWeXJiNmpnWXlkOGphQm1hSEdHZVRSRXQ0dThQazVqTlIyZGlZb2szMGtlT3JXK0IxY1NJMkJ3ZExCUFRkdnd0VUpVU0NDYTNvdGV4YzNoYk52Yklub3Y2SXN6L0tydXJwclVYRmU3ZEVlS3hTRCthNHhwSlp5azF0RWpqWHJqV1NrVjBqbVNqUG5KeGpwb29BRnN2WFdRL1B4Ym1ZbXN1WDdibXlqRG5QMWVjdVRTMzhNRXd4Y1VMcjYva0ZPa2RadW5heG5pQjY3L05leEs3a3NyQUdrcytOejU0RU9jL01yWlFzeGVJMWxqOXhodEowRXZuTzljQ2RRNEJTT2RUUHhGNS8yRVh6amNyL3Ztc0ladng0Rm1RMDFSeHJ6MktSMkNOWDF3VkpzRmsxeE1MeFhvTnJsRllWVDdKeTNwUzNrdHgvdGRqeFVQYjhaQ3VibTh1QXV1VVZ6bTM1UHhreEdZd0pkNVRUMVFQTWdqZmErYy8xam15N1p6R3kxenRxelNTdG5NcVNRNzFJdGRrZy9CT1lyc2NYV3YreW93LzFKSUk2VzZTcDhMSUYwemloMDNFTFREbjBGT0pYWWErODVFK2orVEhGTEs4UDlaa25jUDZXVkx4RHEwYlg2SHZyOFpjancxZDk2V2JkNnJUL09sT3ZsazVITU41MzVsaGNRa1lIMXAxZHM1MWZocjFrYTJuaXkrTVQyL2hKMUJ3clJNRWdxbjR3anp5S005RVBNR3hUbWRzYXpONVA2dEVQQVNQSVBOVTg3ekdlZ2ZIMHY3R3NhWElTV0R1MmthRzVEcmxUMXMvRVkvZlk4bGJyRTdQOXFDdWpHT3YyRGRXNmNjNEQ3S0pNeUJkY290MGRocW5sVmFQVzFwZmFaYXptUGhhTlBVeDlOVlRGQ0I5TytGeVRmNUsrV0p0MnhOL01Ia0dxWVZMeE5KYkJtL3BaU1hTMFVtTmZjY0dhZk41UElmS0wzZ0Z1ZVdyTmpWTFQ1RWlQNTNEeWk5STVkK0ZUeVpRbXp6NDdwbGlFSG4yWUtSRGYvUzhaNjl2blRuWk9BZXFzZ2M0YjJGTXNDSzZLQ2lwbER1MmdlUkNRWEx4RmZTZVhaZW5WZlZLVDIwNTNOUlFUWkYrUE40NjF1bUExckdEQkxQM2hTZ0R0VnlSam41aUpxNGRFWjlpS1FhSXQ3OGd2Z2tydmpsL2RXM3ByS25tdldOaExKQW9VQ1BzQXdkMkZEbUlGeXRGd1BDWDNHLzAxKzd6MzBDTk9yNkJHRFVQV3U4bE1lRDIyazZQWWFEaU9vUnl2WnpFVnZrMWIrandGQ0JlWlBIRUJobmlpWlV1eXlMVStOUG5QVkRGb3FwMXEzRWlWTE1rYUZBTjdnUkI0d3Ezek5wM3NWV3lXUlhEZXZPNmVSNmdjMi9yT3ZWSk5IV0NiWlN3bzErT09XODZyMnptVm56SkY1UUNtUE1PaGtpMGMrejVndXhSaUhGSDBEeXBiM3ZucXNwNU5USVRrTUI3VFk0NFA0SEZhcXBEOGxuSG1CTDF0UU5uVHBkWnZBNldUaVhvYjVIc3FOR24yREhTdkZlbXpoUTkwOVp4blNQVlAzQzhhb2J0YldYakorTFpMNld6aTJQSkV2WmxJUGtVcUJIaUlTbUpwY0t6cHVKM2RuaUdkUGJWVXhZODRqaGdxRzEybFEyYnVMWitEbVMyaGt4dkVNbmlucnF4cVZRaUhyWldjVjYwTitOcG5FRlZOa2hucy9nTG4rTWxUNXRLWnhLL0VadTYrWkdFZVB3enFiWFJ2bFF4SDVEQUV0ZWJ5VTF0M2xOODMrUFRsVmphNk5oY2l3dGE3K05sUHQxN1lqL21CMXpIVFBrQ21xdmRyMU5rSUw2T1BvYkd4K2d1ZUgzcm1BK3pCajB4bnNiWFIvYUw5NVBUd3JIMU0xaHU5L2plS2lmcllwK00zT2ZyL0tndUdoa2FZMmNOV3Y2Nkcvai94ZnBmOE5vTEhucFZQNmxqc0RoM0FNZktFNFh6UmxycWwxTGlxUXI1ZDZSVk9ReGhnOGFGNUM4K00yQ3g0cDlwdkh1dnlidkRGZjlQNUFnRjd6L2ltc0NZOWYvV1dCeTB6b2FoblMxUXhmMmlmbS9sczhSNlhFendXc1F6emlWSld6RjJPbjdNUTdjdVJuSFRXK2hqV296ZTEwWWswMlM5eXRPS3lmTmJ1Vms0cDZDcTI2ZjNueDBoZ21CcTVtaWVhSitBTmNiNlYvTjhVZ09IMWs5TCtHZ3Q4emh2T2xBaGp1UHBxcmIzTE9YZVVNVVIwZkZ4UENZbXNkMjg4SVg1RGxnRzc2a3JNcVlFZlo2L3JwcnZRNDErTjdQUkhzNmhseTV3L29BVGp3bHVCbDkvMy9iRFBLd3lyTitsMGdGTTBaNUVPRi9nYVNwbGpwQ3o4dUJtdlR4UXhSelllbzJJOWtUV3BhbmJxTmRsZmdoc2ZVTnpKeW9ibm80SDBiK1JPU1ZmMS9LamRTSXhmTGhaMHRpQ3h2aDVaMVlkSjBIUFB5SmVqTThSVjhVcDlQcFpUMWN3QTNSNWk1N0xlK3F4cUhJYXRYaXlZMnVBOVRmdExZWVdwM3JrSmVqOWhDWm44bVJMZkZvcldqc0pjc2NLenBWOHdyd1oyVGFwa1pENllucHVaQTc2Wnc3bnM1QjcvUEJwYWh4V0l3UG5lNkg5cnA3YjhaWEdUd1JUaTQwWDkvRlZVaTh5NVVXTGY4dTMyODlEUUhLS3dLaWRVOFR3RmFJajlPajltanFHaUc4akhWNVQ0ZGtUa081dmJqSFNvMHJ5MmQvUGI1RGNtVXQrRXB4Yk1ZdGJrRHlyM0tJcFB1OEZzVld2NlNRWGRnRG1DNVYvdG8xMzFLdHJzZklyYTh0UDhVak9rMWpPRWlYM0hobmZtZjFjNnpwdklUU3l1RzBnVVRJUDhSaWk0MjA5Z1k5YzY3NkphOW5QV0QvU1I4L2h3cFIwYllweHhxQlBkYTNxTjNadktRWmYxc2x6aXkvb2kwRVFSZllFczhZeDlqOU5TWTRWc1ZPaUVsZ0JYRCtTdkQ5TjFuWjJldkpta01zOFZkdzQxZ25yWEU4UDJWZGQzdExjalBmTjA3SHVRL3Jlc0k0emRzOUh6SVV6cWtmTmJMUDBIZ2d5Sk9ITkpGLzBlL3oxVUtPOEloMU01Z3J5WHI3U0tVVDhub2ZkZ2RSaFlGc1RJOFBxMTVCRmwrTnprRHdmTUkwMHRreUcvUkFxNU5iMVdIRU5nL2pUTElJZUJNcDJ2TEhjaFl1bHRBM3N1dGFUeVBtbFJIbVVOSEpWdUhGbGFlZFFSTmJBR21lQlRLNERxakorS3c0RnBwZ0drZHhyeVhvL01WTmdSM09NYnlOUFlodm14OWtMRE5ibngzdys1YmQ2YlZjM3NlWW5xaXVEZUJMcmxyRkQvTGdiendYVmZhckNlUUxtZDBWZ0hjUG56U0o3V2s3Mi9mSG13VHpMQ3YrNkw5ZFM4bUpKOXhJYzV6eGZ4STJtMkorWW8zOERiRHRNZGppdWxrQmtSeHdBMFVmM0JDWFlQRDh0ajRndjdyMlJVY25NTi9oYXJSKzIxbFhIZG9oeFhqQllJU1RuRW00Q3hoYjFFNUliTjB1cjhUVy91WllUemxKR2orM0pzMnhRVUtNVTV4YjJ2TGZ6akZZZUljbS8zSWF6aE5ocVAyV2FvL2oyYzRibFZvVzYyOFZLVk1jd21BWUhIMk1VK252M0hCSGZmZ3Uzc0Y3UHEvRzJKeFZrZm9yMHlOcUhsTDBaZzJQdzR2eEVQQVJYRVlSdmlHOGtQUmgxVEV5dUpkODZlS1NzWGVFSXA4Z2Z6Yit6V0pBMUFqYkh4Tm1HNmpndWZkZ3RQUjdiU2RPNWZGRTdnV3lrS25iU3JibW51dE9zdnYrWjRLckdyWGdIOFMxZTVwVlhQa2UyTHEyRnhkbXRPZkF2OENndTQ0TVg5VzVUbmZmVUpsYlkwZThJWFN3cFZnQTkzMHl0U1VGOUJSMWJ1Y29sWkdwU1NBMThxMWFFK2xFNzlTTlM2MHc3Z29neEV6VjUzTmlHNVdSUGJjS2VPa0t1cmxOblpGZHZQVGpPeTZ3UWkxWGxqT3hqZlZvanZsTmZYdHRYWnBEM3hwcXNWejZodUxmMkV1ZktGWWllK212TnE3Z2pldjlsWEM2djgvU2JPbGtjVzd1czNlNnBRNXZlYmlOWGRJbjExR213YzYzNWppS1RsM1dlWXRtRGU2eWFrU09FNkQ2Y0o0aDBYU2ZkWXA5VGxROXlIWC9ZTEp1NkxGTWp0SzZ4K1ZzWGNhRE9QZWNtMThJSmtReHYvSVZZcDhXNXhzc3FqL2tpZnRPREpWalJkendoT1ltSTM1Z3c4cXlUNUtkNnRGNHl0anBGZysvNmdFZ3NtTW9CbTlnKzFma2IxbUZ1dDBlb0gzNExiSFM5Y2NieE9HcC9MRGhlb1hwdGhtUHNiQTY1RUtFempXUUd6Y09wcnlNMWFGVDNKdm1jNkxlNm5oYStwUmQxOWtWdjVaWmhuK1Fsdm1mRHc3dnZHbGQxYnRpRzlsTno3NVFFaTdRL0gwYlpNL0t1c3ROWTJzMFFmYmZIdU5wckNwSXAwU0hBZFhob0hWazVkSjlyaWxFNkZwcG5IZ1kwWmt2TzdDcDA3VVdJWkJmVGxZSHpoSzk3RGZ1QlRJd1hqdmc1a1kvSHFudkNqVHJRSE1lTEZ1M3hkdlNpanN6RXNSS3hjTEYrY1VWR3RuV3lVTU5ydnlnOFM5azdWZ0Q5R05jWDFXZG5abFY1Z05yUXRZeHZVY2M4WW1ieGtaY29LYkExakt0WTVhUFBMS3liM0hBZHFmMWdiWmJMK1hLaFo1a2x3TG1jbmQva3FQS05jWDZpb0RWK1pkZWdwNTZLNmo0YVBzdlkzNFByTnRuYWs1b1hFZHoyNFZnRTlzSDRJd1A2VzZZTFJYOWRUeWNmWkJKakdwWDV3ckhHRVJETWt1UnNWTEVOcldqWFpGejZPRHAxTWhmOGJmQ2NNcGlwN3h0YlF4K0RuUmlvUEwzRWZxL3pxMG5jS3VZNWo4WlZxdlBpa2c0aVgybGRVZlY5cUxWMDZGWXMvTklIUm0wYVpGOFJ1MkVTazNQWllHbHF0ZDJnaFUvRUQxT1ArMms1aVR2bkpyNWNuKzE3OHFSMzJmclZMWGF2djczdTRUb2ZMbjJyWE5RZE4vWVJRKzNhOHpONTlYMElWSEhqbDJJSkxBRDl4Tnc3d2dxN1MyakpNVGEvUEdzUkFqczY0bktybExCNTd5MFJUZExMbHdSU3ZvWnZLalJWT2JvcldxS0ZJVnliTkV0RUZoVjBhd2YreG12U0cvbFdxRktUSlFIWWVreEtOZ0tJV0NZeHFZNWhJT0RVMFp5RVZDdFlXR3l5WlFZdGEycy9tOXU3bGhqVWFmZU5TL2FMcGhRTjJWbVZHMDQ4bzIwTTdKNnhqUDVqNzBUckhIa3EvQUpzL1Z5dFY1Q1lwVVBLbUhnZlExaVpBVTFaaVh3VmtwU2NhZWVaaU1UNVN1M1RvUytJdkk5WWRXZGY2RjRpRlZwd0xYUGsxL2NnbXRIeGZDN1dYTVdsU1J3d1AzcmYwUnFCRE5qQmVUYkNKU3A4MzNpUUd1OEkwY2V0QVEyNUJLcHlka2Z2cDcwWmRrR2Y0SWZ1UzJ0TXp3Y2ZzWm1wMlVjVFIreGVVcmhXT2hmcjhzVnJ1Nld1OWVremdaUWV6WEg1OUxwT3NlUEN0ZkRHUHBMeXFLRTlqR256Rzg2eDU2OStlUXo3enZXc3RhNDBWY09zVTdEKzdKNGxMZGFEMmVYWk9YcUNjWjRKcHdQZ3VaeWxEU0NZbkYzeG8yblIyWWM4MWlDWFg2eTdZQXA0bnAxbjRmMVdPcTBSdXMyZTByb3RCV25HWXpicFIweHEyY1c4YWpQUGZ0NTMrVVh2ZktzUVR5MzI5Yk9OVTdSck9rQ21CdVlOMTl3V2x5WS9tdE1sYkZoTGZWa1JkNVVXdDlMbEx1YmtKU1lYQ0dLSlUyakw4ZXYzNmZQUWZHcnhDK3d1VFdBeG0ydlRvRHBiZEY2cjN2TTJTTHRDajFySzkrMDlWVlhTZjNvY0hYT25qeFpyM2hOOS9QdnFWUEMrZFRBKy9uMk1mSjMxeWRiQk0xeEVqc0REV1hMcmU4VVNsL0dXUjJMcXFpZm9KUUY4KzZ5ejBFOGZJT1A3OUlnT2pRM3BFNGdIRGp6L1hLVVJPOVo4ZytHN1NJazRVWUhSM3hVRWo4QkhQdjVOd2k1alpJcDRxVkhCV1JFb0tadmNXL0d6SGxtVEFudVIwNURreldkalFDYmlFTk9RYmdCVTgraXA0cGlFR3Q0aGs5VXEvZThZRWozaEJuMUYwSm4xdnh5TG00aHhueDZDWk0xTUpoQytNMWtha1REUE1hemE0Y3lJT3hGL0IxUXpSNmJsMEI0UDhjNkJmVWRtNnNnYjZhKzBiQ1VEOXErdFVXQkxXenJXdC9hcnBqVy9ITitvenpRcEM3WDVtMkthUkdOK2RWV1I5d1dUbGlVaG1mT2MwN0xqczJ1TmNXb2lscXV5VkFBTG9uV0dqcTF2M0tvQkhIcFBlUXdCTnJHRGFJM2RqL01kMGh2ZG9mVlFCbWlnMU9LaC9mZFZjZnUyWGp5a2oyS2RvMzk5QkRhOFBURGVhZHV0ZUd1by9LZk4xZWVUZFk4TjBSK3dBUzdMbVNYNVBYWi9ETzFwb3l0ZHJFZEY5L2FONmVBZWhWZ3dTSmxLZHBOTmVXV2Zxam4wOEsxYU54cWc3WTJINVFUY1V6ZGZIVDRiZWhjYXU5L1BJLy9qNzJKK0oyV0tsYTYrNUp0MENEaklyeG9iOHFhbWlXNFcveGJFK2VzZXR3VCt6ZHNINGJyNHZYU1RiakczL1BWZnhIa2FoaVNadUdvdzlwaHI2bVBvcE9ZV2pVQ2JCb2ZBT20wMTFjeHdLOVJZaWoxVjNMaWxCTkVxcnBjU2JRQ0VXOVllL1VUa2NHdFNETmdXNGVCbTIyRjZVMXRNcHJGT0p4bUZhWVQydEp5Y2FGSkZ0NUN4YWlwd0FTNWxxUERzcDhoU2c4aks0b0Vhd0dBeVdEUldKOEQyZzIweElPQlFoMlRuVi91WEx0QVlFd2oxTE9YZXRNWlJnTlpNcFUxM0hoN1JPM2t2cVFDWjRjSVREQVZaSEhpY3NHcWdzQXNYMW1uazJQQzh3RVVXL2tlRFVUWHp2Wm5hb3JVTGk2aVB4TjdvN3N6MmxhVDVrRGN1Si9hUEhwNWk2Um5ZeHJrM2J3dVRNOGEzd0wwTFBkVXNhSTVEbGZ0RjZ4T3g0bEVHMCtlOTlraGpZZGlJM3BKWW92clkybmFLN1JlUmVHc25GaUFidFA2YXllMWsremVTK1RDNUR6ai9wMmJzV3R4Z1FEbUNlUEJ4VFRMRkhLb1lmYWxsSkYrMFZqQmlwazhNcVllMlNXNGpaWExzN3luSkg5WEo1M2dTVXlValpuT1RPZzRKVnBGb1k3MzE0am5oK3VnenpsZXQ3MnY4c1FQUGJkVURQNms4OUhIY09tTHlZK2w4VjBSd3NtdEZZbE9OSXF6RjIweVREVm9iM3NySjc4RzBZL0FZRUkzZzJoN0VrbnJwdEkyUGxZZzV6ajlORGVqWnVLYWxNOWNCR3BhakF0aDZDcGFzTDdzakpKam5FQ09mNmEyRjkzY2I2aXJKMTNoYURtTmVvYjI4eUEzc3hPcVdKSGJjN3NRc0c3Z0hLWWxKR1prem9yMWFWeldtVnpPKzNwalNWVHJ0eGx1RzZQVXFuWGJpTU5YWml5L2l5dzJ0REdJRzZPUThEOU5LazB0eHhKZ2gxZjZUbklxYUZraCtQMWRjOWtiVlk4ZENQTkRrWEZVc1hUdWorVzJWOGZDMUxhclE4eFp2aTZXWnhSKzhCSExlU0NzbzNuM1UxTkwyNVAzVXVVSmt2VWhlQk1WRnczTm44MGhJM050VGxYTk43d1JyaGVKYURHTmMrb2tlT2VVNENqQStrWjZ0TC9pWXlHSU40QTdvaXdxdjR2aVB6QnZ4cmJxUFRzT1hKN2ZzSFhwbmF5NnRIQzEwNWl5azR2QTFEdWFNOU9YQ3RFUlZCTjVKTWlURzY3Vy9xRzJ2ZXp3dUxuR0w2dnJBU1c5ZHU2Nk96Mi9YaFE3RnVwQ1l6OWV2aDloZjUwT0MvbTJkN3VESFE1N1lodGtPQ0Foa2VTcHJkSWdSZ1pUYlgxY2UvcTZEeVFpa0lhRFdDdkRZVDgyOEttajljRXVlV09BQ0dQUm9HUUVGRTVNSXFNdDlEV2JzbDFqUmdiUUllRXNic3B3UkFSTWdHWVhEUUhLcVFSVWxjOFFrcE5UQW9oV1EyR1hFb2cyRzR3ampJeWdIUFpKRG52UVUyRmM5bm96M2dqUk03NHVNT01oZUVJcWROekxQd1ByRmQ0MklOd1RaS1BqZlJEejZJNk1FbHBrN2xvNlRPUHJlN1NmbTFtVzhLVTBUVVpJTWNXME03NGxVREhpbmVxTVZ1S205Q2pldUVCMENldzQ3SGg0Q2hDYTBQVHVlWldaSTBBSkxLUjBoYW51SzFBQUpZMnk3ekhEVFhJVUxMSGl6MTdKT0VPc1VDYlB6Uld1eFNzd0lQSXA3anpTQXZlNWhaRUdtekE4VTNLc0tVTWdmVHR4dGhFSnp2bys3TjVqMzN5S2ttUEZrNThEUy80WHNlWm9jVzJqcWxRYnZsK0IrMUhidUJZVXVuVVRaekpJdXVPUDlRREowVFp0azdJTmcyVTFqQlVkUWpvNmxJNXJrWE1zODN3em85Si9neWNJODhsVWxkbkhUSFFodjhGRFc0Rmplc09HRXhyV3NHMlFzU1ZNM0duRm5DNlZ3c2J0SHJzR2dpK3phckplME9jV3lBbFNtbnZESmh5aDNOV0RzTDV5TkR1akR2QmNZdGdZNjR4dHdNWkl3bkdGbER6ZkV3elRTOE90YjZBOG5uOWRBN2RRakRoRzlyQWFVMHM0ZWozcWJBSk14VmNYbWRSTFlQNk1BRGl0ODlhZGYxdmplWlZyL0w5WGlHTlArYmU3Y01wMjZrcm0xQnVsdE9UZk1QWXcwdlRWMkZBVWZ3bmtWekNGbGRKcGRhNXpld25uWnViNnAvV0pZUUIwQ0FoUGRjTnFIR3pnTjNoTjJuS3NiOXZHRHBOcXRKNm5YKzI0d3NGZ0VkZ3U3V21RdDdzQUp0S0VqVTBPdDd1dEFUV0FwOGZTT005a3RQWHhDMnFkZzNyOVFtRWNOamltRTlkZkRrMUtzWnp6M2FwWGo0T2xGekQwTTU0UFQ0M2ZmYVpuY1U3bjlZM2IrdXRWYVl6WkxydzJMa1pEVWZoMWJHRVlpbG9HZ2xFQnU0RW1yOWdUdDhzNGpLZEZWbFQwdFFTRWxrZFFkNjhWU3QxU1c5eExjSW9BZDY1K2FLbkt1YXBhQkFNK0F1aXl4bS9nUkhQdzBpUHhrSVlKRXlmMXVlV2l5YUpmd1greGRYVDZvdXJnRVRmZWVaVzVzTC9QMmVnekNxMXgzVFg2WTYveHY0cHQvMGVMOTFieklYOHlCTUk5b0xzaENlQ3Z1Lzh1NW9zaUtUaUFNUm0vbmxiVEc5dkc1bSsyOHYrRThpVi9JRWJrU094OVZPUzU5ODYveUNvZnlQZVlIYjZRajJkT2h6Y0gxcDJHUWYrUmRGNkdLYXYyeFJtdmVFT2Y5WitQUW9WWktuRmRLQko2anBGNGVFbUpqeXZjSnBIUmdqZmRZSjdoWkgrbWRHd3dTbkF2MTVwenFuSUhsWkVPZzJ1WTdiK1RqVW5tbW5VMzFQQXJyb0VNSHJaMHNJVDBDeVFmT3RaN3JYQnFzMTdWNVJwVWo5RVp1d0xWY0VUYVBhNDZ0cjBERnJUNGlJQ005UkUvQlVxcWdXa05QY0VKZ0thV0hySWFZNUZYVG5QOUt4cUU5cVR4dlJLWVJMMG9aVEovZk9NTi9mZnh2MHJZdFFXOGs1Y0FrOUlOYi9wRDJLR21sTTlONWtPeUJFWm9YaHF5dStOSDV2WG43Vi9Mc3FwWXRTQmJkUlArdVpXeG1NcEZmdm1vZWZQVUVDWTAxNVdVVVFnS0h4V1lZUXNRY2E2cFNZcGcvNFpUWDhLWWZtblAwdm4yZ3Nvbkt3L3VpYW10TjVqTFBQTldzUEhpazdZTVFaVWpYSSsyZFQ5Q3puOE5BTUV1c0d6VzY3elZaMWMxUGFldXNSUC9NUFNFNE03bkkzZk9QMjZhNDF2enRmS2FSZEFEc2VSS2lRMUFTL1krVUg2SDNtRWkzTzRCWUtvREZIK3EybWhmNW83K1lXMVlpL1RlZ1kyaG9vanFucEx6VHZNY3dNMGluUnZOTlZyUTBGNWZrMHJGS2VGMys3cnczT201WTdhR21nb3lVb0RLdDM5TzZCQk9QM1JWZ2p1MEhjbWJaZGUyUm9SamVadWhzYm9FdDVkNElrdkxLOGhnMjN1NzVnSDdRUkNsNmFDZHU2aW42ems5MmNOSXJ6K3pvM3YrSUIzanh2OERydS9oUVQyKy9sODZXc2dadVhBdWY2clNDR2g2M2ZnNkI4R0pzbDVqWURsb1hadUtTMTlUZTBVVzNUSmJBVE1kOTlsczMvZVVpeXRCdUg0RmJlN1F6MmdMU1BpbGR0T0diMU8yK29lL25USHQ0Wk80RGtXc2RTVnJGRXNPOTVhNDFqL3hTaXB4RUZNQnljbUphaXB3eGxFQzN0VVkvSk5EZ0h2aFRzR0ZMS0VrWnVsYWxtSFRiRWFNOWFVTW1FWHN6cnR2NTlhdy8wbEZvV3habWJIVWI0dzVza3I2MitQdUR2ZHdkWm55eFhpamN2NzdIOS85YVRFL2VqeElFVFh1TWhhakZiN1VaNmZNeDBNaldTTW1KTDZMVmxyVnVMVU5nZmV0My9VbFNmS1RPL1UyTHR3b3FZRmJSYmkrVUZNNEIzbDNBQ2pGamY1b3ErZFBMMXkrejhtdjhCcjFsNzV0ZkZBWEppc0lBWUtqaXNIbm04NWRaS1pvcnpsd3VIcU1mSzM3eFpmNnlPRC9INHZmRmlsZXUweFF1NHk3QmlFQ2cxQzBMU1VsOWZYWm5TNTZsRzFHWG84VUxaL3g4MlNwenc1d3ZGcXU1OHJURUxYQjNCRkp1RVdveFY1ZEcveGlBd21NZ01MTW5MQWVqR2dwMHR1U3I5bEdGTjlJeklNRDl3SE9hZG1tWHoyamEyN3h3Y1Y5TE5PejNzSEFMSXVZWldqR3o2bGFjV1AveU45eVg3eStUOFROYjJ0eWtFYjBDZTl1RkhMODhyMDNyeW4wYnl1TDRCblI0czA4L2x0ZzNobVZjOVIwTFd6VmJOdkI5VDJvQm5VU0pIVUU1ZytWazZ3cm1HRVBlc2hDREZIYjhXdHBaR3g1anNrWDJqbDlPeEo1b0NQYmJMZkR2RlV3V0tEMkJ4Nms1QzFzdkhSdERacUd6dW5Ic1pnNi8xSkx6NWpYaHQ4QU91N0JvR0NwVlIrZHpoUG5vVURyWmxUU3lBWWkvZEE3OUVkSTN4cyt1QlNDQjRIemZ1REVOMnRWejdndFBoUW13TVd5bmlHRWlMOUlBamJxbEpZRTJ2dEk2Y3dBbXVxTFBsK1pkckc4eXdoQ0hEeXcwRi8ydWZlWnFlT09aZGNwQVluS3V4Y09Cczh0QXcrRzJhcit3MWcwZi80dmpidHBJeVh4ZTc5c1EzMmpCem5YZ0FQdGJFM1JsSzJrdHJacmIxVlEvckZYWWdraTduVVpJKzJoZ0xRcGs5NjJuVzVIcy8rQjRrTnlHL25LeUMxVHhCY1BiSlQ2N3JuWGIrMW1pODY1MTRsenJQdE5rbmNEOEw3VWIxeGJ4MFBGaFp0WFBLQnhrczFpbkF5aUhvU2xxMkxpKzhhUU1sT3Q3OWhlM2pPT1k5L05WNnlGUnQ1L1IvN0ZXdHd5N2tNKzlkUGptMnFYVUQ3MUM3MGZ5Vk1uN2VhaHk5UEVhMU4rMVpHaGRJMlkxei9uTFo2bTNsbm9vSG5WMXJPamNOR21RbHJJRlV3b1orTjV6M0VEdDZDdjVGODRCazBKYVE4eVZmT1kvY1BoODNocWJZVE9RZmxYbWRNZkRQTE9qOTdKWmt5eE0zL1VVY0didDJEVHlkNDhYMFZmZElqMXVwNlJmcDUxMzFxeS9tNDY2OWNyYTFmV2dyWXhhN1hNb05ndXpKaFhVYTNnRjludmJ3V2ZZdm9QWDFSZ1BoU2VBcEZmdjdvZVZSM1p0TlZkc0J6OGh1NWVCRkh6SEduYWVkVjhBRlpZL2xpSU0xR2ZTbmxFWUg1cDBlZ3FkODhaWmZXTFhOaEhyZmFZd08zdWdtam5XNjk0dmMzdkdpNS8xaGd5YmJIR2NsMEkzVnZZdjF1OWtMZnorTUxsL1J2YXdaWEorQWplSWZvanVYajJ2RDRaSkxIeFZSUFRDOWNJUzRaYm1yV3ZpNjc0Tnh2K0dvYnFRek1mL1VsajZhajEwbXAyTGRISE1nOCs5OHg2RWtIV3pPRisvSHRhdnY2M1RJTnZGYVhGN2pnOWJ4OXFidGMxQ1BOZHQzSUN0SzE1aUhEMEI0cmpNLytiNE5jTUxzRDFibFpTOUozdndvZ1NoZ1psOUsvYTlkZTM1eGh1aE9XN2Zqb2RaWTBUWG1aY2FaMCtGbTdmaWtLM0t2K0hZNzZqeXFmNzkvbENHdml6bDZObzAveVB0emFTTHE1eWtpMnk2eS95RGJkT2U3RC90VDMzWEhQNVQyWUROT2FUVm45ZnlNVzRyQS9GY2Y3dlBQaUFkc0lKTHdwMHpMVmcwblROcmRQdVRwMEtLV0h1UkFOdm45dW9yQWlhaEFibWRqT29uNG42WmlQRWJhV3cwTERsNUV6MTV1QXR0dTd0ajNZM2o1YUlEUy9XdVBkTlJvOXVWZEFKVUpmT20yNzV1TitmQW5tT1JTWXVTb1dkTDNMcGxQbGFkR3RpdUlCV3k4L3pnSlhQZVQzWG9KZlB4cXVtc2lsVDcyTVZoVGVsZm5xQ3Zhbld2N2dMWUZEWXphTGtIa0lCbjErS3o0R0VYUGpmRng5ekYvUlFOMlZmTlRWT2tQS2xaWGFBcVphQTB4Yzh2aVNrQVcyc2o1K0p1L0dLQjRWUjZRaFdrZS85OTNkR3hENlg0a3ExTEI2RE1ZVERGWFlIUGxmdU42YkozZXBZdkVZa1pkOXpaeDBuQXEwdGtZMVZCUngycDBPUHVuSEYzVHNHUVFBSXlaQXFnT1ZmaGRNYnRtUHFsUktGZ1NEZDF4elk0eDBLMHM4QmhVVnpRcjQ0UEFLZERkbEdMbVU3Z2p3YVBWQ3ZBMTkxajBIeDFJSXdQZm1KdWphbUpPM2dZZGdTZGtVbTY5MTJNZVZJaFlIUGVDTzJWbUs1WEJVUmo3eWswYjdyUUxmcWZvOGxTN2xnNjlKU21lOHZRTzY4WHUvZi9qOVRMV1ZMd1RtS1dYb0xSMHJISTZnM0xYZXd0Q3pQRVBKUHBsTmgwWUcydFRhVmlNSHpsWXQ2azAwdUZaSDNocnF1N3lPeDdrYXJ4M1BTMExrU3FPcXJMMHNZYlNlamZYalcyNDg1dWQyTlpIa010RnFzeEgxcHUvQ1ZTNDV0d2RIdFB6SDJ3MlQzMTcwSFQ2V3oxS0Q3YTNGaDZXYTJlaHZhTGhwcFVQeEdMNjNRQU1tQ2R0bld5L3hVYUlGMDFqWVZqRzd2dnNkU29nMHZpMHVsYjJ6YVMvTFYxTkJVdmRSaFZzT2RaQk81dGoyUVNOZzBlSG9VYnJtK2pnL2RmMDAwWkxsMGJSSUZxUGl5V2ZRanFOWDMrV2U4SlAzKzJ1Ym15Z3NaUDR4RXVaMVhIKzVkZE9CTk16aWxGTk4rREl5aml0WFZpb2VzdVVOUGJhaXhaMTZvYXR3L3dvd3JwbDlKWFRSMGpWUkozakhwK2NRYldZNEN2c3lZV2JEcnc5dkgzdVR5d1hsTnc4S1ptQVZZOGxpOTk1NzJpOHhvUlhxM2s3ekgwTEtTeVZiUTNPVlM2MEMxN0U2ajhjU1pMVk5aSlVhQ0dYelJaNUR4YnVyb1hydVV3T3RWdGRNQ0VnWE5OSlhOZFVVVCsyUWhFZm96MEJBMjdDSWFlZDQxblhzcE14cVUyMWJNZ1VUaXdta3RETkVUaDVpcSt1bkdXbDJzTGJHTkRRamNpL3QxdmlnTnBaMW56RjJpNGtyMW1uNnhwT2h4V2V6N3BvNkVXckp0Rm4vZUFpN0JlQnVoSlpYVGxidmVMSGwzU3daMzYrVllualVINm5Cb0ZvazJrbndWVCtPamFHdEp6K3pvdTNFcFA3TjZVd0FyUVhNczFMazdEaFdUbkFKMHpwVHBMWkc2SUY3RGpicGR3TkRLdDc4eGZwN1ZlcU5Xam4wREJzUTI0NEI1NytRaDdIZ2d3RWszSDQvaklmK2p0K0ZBZ3ZqajAvcUhPUi8zbWxyOStMZUtmc1Q5VWcwVjliVlY3R2dMVjhXdCsxanFmQTllZ0xLN0ErbmZ5WkVaYVg1dXZHaTkwdUhVWTIvSkZMSEFGSDF2WFVPZkdYTHkvVmw0MXRYbEc0N005RWdHdGlueUFoWFExanZuQnMzUlN4UjczNXFVYy9Mank5eTRHamRpbS9kZmlMWi9ZdTFxbHZXdmVtTmlDcy9hb0xKYTRob1cwV1NDNXp2UTN0WGtmV2lkdGF1eGMzQzZMOVR2MnJnT3RJNG9pbjZmdFhlVzYvUm5OVTFsMDYzdmV1VzlWRFk5MHhxM3A1RDVmL1c1RFczYXpPZWRWUG5NRitWUkIzeU9EWndPV1VyY2xBVGFPL05UY1k4RmVIdGsyZjNXYkxKclRDSkVCMWRmaWJ4WmVPQmJhMWEwazEzanUySk9ydnExdWJ1NEZUSTFNMnBrNVFvU2hUQnhCMld0VFpKVGpPcWFJQ3BaS0FTVXRmcXNXdkpQK0hNSkdxVnBjZFZRd3Z0QjJHNk9wbm5uTHB1M1JSV3ZaNWd4KzBhWkhwbTBOaG92aHF4Yk1nL2xtVStrODJ5cVB4cVA0M2Vad0xsS3N5VHBwT3hSUDRzWEtlSHpoeGorWGorS0xLYVA3bXBiRExBVFVqTUFOa2RiRHNrYnpraHBCOEZaYkFST3Q2V09iWnZ0OCtqcjVteWV0UEtxMlNqZy9oVkhtMnhqT1RUNmhJVFF0Y1ByYVMrekN1dDV0MHhid1ZjNU5xNjBLZVVlVkU5V3N2OXB0TmRiYjhrTjRwbXRUK1JXckZqdlVmOXp4a1U4YUgrS2dnZHFCbFdyYVhEQktWTmZaSTJGODRKWWk5ZTQxcUlVc3hMVi9ENFAza2QrN0NzSzBOcEptd0s1YXZCbllQOHdvTVgydExpaTJjZVdITlZwS1ZrdEdYNHhkdnpUSTFIbTBTTTA5VUU4VnVtQTgzeGpRUzU0djIxOE5Hb1FTNGwvbytSZks2V3hKV2s4OVB6ejJ0cktxWStCREJrMkROYnhhMnhKa0svdVg1dVNhVVVyYnJ0emU4cTNYT1VMUDZvSzV2dE02YlgvbC9qZU4wdFo1SGJWYjZWNjBFMjdKUU9QZ3FWVnV6L2g4NWZsSFR6QlcvVTdRam9GTUhNZUVqbFc0Y1V0V3Y3cXR2VEdGdUNKdDZINTFYYWJ0K3VJV0hWdW5aRUZhUWZjcXo0R2daTUVqUm9qQkdQc0FvdkdDQjF4WGR0NkY4d2Z6UFBDK1lSejhKaDYrdlFtaXNMLytmUmk5QS9GRlM4bDlOWXBZR2MrZ1VJeFhGZmI2VzZpaEhmbU9ZMDN0bkhSNkRxVWRzRTdGTEozdlpxUEcyVEd6RzhlM0s1alFseWNickR0TnpUMUY0OGs5V1hvRkZtNC9Ibm5xa2VreG81OVoxTkV1RWdwQlBHcTNBckt2dExBY05sS0M5ZWszL3pYSUJ5Rm1qUjJ3TVc0bWhveGlFa1p5TkJGUGhhK0FRSktrZmlrZEF1RStYUEQ2SXk0TUViNVdSU2dhV3FBYXlzZXVHdDlJQjl5NGdTaHdrUmRMRkNUaGxOUGtnT3ArSHZjRmZ6VGdXbTQzeTJtU1FhNGxrRTQ2djQwclJmUmh0VFhPUFlsN1cxODk4WDZpNUxobkpCS3djcXZmT3dZMGNBUnhTM0FSZFNuQXZjTEVMU0FCZno1UUk2YjNtUlpxVy96ZHN2cE9JOGtGZXk4aERJQmNnNnpUTVlHQ2pYR1VKQWFxU1FpOWJoaUEzL2NJYk16SVc4K3JyZzF3eEFRWFY4UUcvWTVHVWRDOUJ4d2NmZEEzbmdweE1TYTY3b1ZENHd2TGhYREtxbVFIVHdDSmh4VEVPaWwxZktiei9RRVNrTHZXR0s0RXMycHVGTk4rNzNWeUpwNFRiRDZqWi9xSm1TQWg1VTZOZ3l1WWUzS05EZ0gyRWtZclR5aWdGeU5GY1o0QkFTdDRyOENDa0Z4WGZ6Y0Q5amErd2lEUVo3aWVHdEJMeWJpSG9HMENlODU1QXI5c2d1MmtINXhMNk85cTMxWjlLdVdCclVkWUlWbU9jWEl4TGxTMVJHS3c5dlZkcFVMZFZjM2NXNDdQcml3MmdmNGxYOEVlZjlIVUFnSjd3a1lnMHdwVUE2am1QWHErbjVnSHZ4eHZQSUdqRVVvUjk5RmtreTRBWTFnZ1lWdlJkUlZBcmo2anRaekowaGtwRVlGMWlpcmxEZmVVdExWUUo4VkVGSktMRmhaTk1RWWlYa3QwUDFHQUs4VzFtU3NUUGFtVlZneDdqQlFwYTBFOWVVMEV3VWYwbjVCSUN1NEJ4OXhEZXArM0ZTREVOTDJ0c2xpYXpubEYrbVpIYUg0QjdTdnFDYVF3YWlaTDl6T3JGVGtxZkZ4d1Jvb2ZBbXY4NmlYaXlJdjV4TFhNSE9DZXk5VEwrRXU0aThINk5JaXJmR3ZDTyswcmVHUEVtaWJsMEFKYUh4dHZQWW5qY1AxSVBXRmxEYlZFSS9jU0VpYlVrVFJXWFF3UVA1NENleEZxZUp6aUVSc2g1WGdYcUh5cmdLbXY4S29MVW5McGFNRDhtQkg2VE1HVTJnSGI2SGQ0NE1SbVZwbHdyV0MvdE82UllvcDUyZEphZEtQeFNGN2hYdkI5OXdXQ0dkZDhjSXBCSlJMSE52TUtxN2h5QktEcnRIajd6amtoQTRzMGlBdmtwb0NjRkpkaS9xWjc4YmppelRxZ2hiNVZvdjRzRGFDem5lY3VVbnJrdDVPcWRSVVhxU0I2MktNemdCUmozUHU0bVhmRnR4aFoxT2NrTkUrYVBNNkFQSWxKZi93alhqL1NyM2ZNSVlPQ3hmMGxCZTYxTER6NmlYaS9YbXA5UGZScDhyT1JhTEorT1JZK2gwRGh2bENuVHdia3VuaWVGRURqUWxoajdLdG9iVThIUjFCcVVCa2trMm1DZk9oZ3h4VXVHanNIdG9RVDhJQ0Zpd2x2U2VUSGhUUklGeUNPVnVJVXdUd2VueUgydk9MaWwxYWZkS0tmTEM1MGtHWlA5UHI2SGhBZlQxZTRuYTJjUmsrams3Zm1lZCtlK3EvV2lBK2VsbWo4RWVmeGN3NW5BWlQxK0xKdVFTUVpRMTJzZEZIVTl2UWdaay9McUVwQy9kb1UweGxmc1hOWGtXenlQbHo0bEdseVJBeUs5bng3aXR5WWhQekxlWit0MHR6YXkzSEZyL2E2L1V3eUlwWlZqKzI2bUM4TE1JakNaTHZrVEZBVndGZXlzTmFiWU4wWG5QTktLZEtVK2pNeFlta2ZYclNmV2p6WnVuV1IxUFVlOEQzbjdKcFQ4YVVwWXFXTmd0NHdOdEE4M2dMZCtidHdxVzhaeTF0SmtCZTZrRGxVNEkzNXc4WVREQXhCaXVkQitDWDBSOFlaZzlZUVhaZlJwekZQYnVtNk0xazZWRHFwWCt1a0JOYjBVdWM4RW42SzZGb29JREtvM2dRZStyVW1QdTlZQjRhR01XaUlpUG5YYzBKNVBXa20xZWpXYnpSSXNqOFExL3NXd0xpL2xXWkcxOWZobGdaTWc0MTVMblJyZmdnSWdiVUJjNUxGRnJWbzlJTHUrQnFjQi9NVVo0bnQybElmUFJONmpQbk1TNThINTlPQVc5V0ZIcFhqOHR6QytVL3JZc2U2S0IvTkM5bGZERFJuNjNlUzJENVlkTUltaGIvZFE0SWRGMzArbTVUZEhnc1Q2Qm91WFA0QUFNVFZPeEtYRFRnVWtMa1ZMUElkZE5RVUlUTEFLRGlycEpSNHY5TC9jRFpsQmR0dFpuNHM3Ung3dmdQMk1MMHdqZEc2SUMrTm53UDNCRGd5ZTBaMGx0WWVmdWcrM0FKRWllMUtpdlBmbXd3K0JFRFpndlMrYVh5ZFpQQlpJd3VKZlV4NkpvZ2tHOWlNWGFTWFRtc2U5dWVWcE82OE01K295bWdsdHZKTmRQNUxnY3FiNkRkcDdrWDZOa2hnT2t0eEFjY1haUE1RWGFmSjFKckxrMjExWGJVbnZxcWtPUHR5YWhUZXd3N1pXQ1FUakFZZDZlOUR3YlhTRS9SRE1IM2VCOU9JK3g1UFl0T2VRei9ta2YyNUR4NTI0Uk04N1EwVm5oM1NLdW1MSm91K0Yyc0RlaEJMWnpXRS9WOWZKOFlKNnd2STdzWTJWT1g0dmFrZFV5VWJhUUZUNWJ0Z00yeHdZR2NtRTd2a2V6eTVmMGJ5UzFWS0pOTlg2TDZIWFVpQytBTjZvRHFHd1JUcDZ3VnUyZFVQd1YxZnM2QitwbzlkSDFYY3JpN1hxTUEyeHVNcGNoSXp4NEZwUVRuNjh2ZzFzSFRvSjJOSVFJWGhZZGJPeHRrQ082SjBSakxhelNrOFVwNVpCLy90VGhDN1hsdHNsM0JmYXJDa1RyS0ZwOExDeGIybmtNMTlYN2pXUGM3Q0pobFV6MC90VENpU1RUNmN6ZnpMYzBUbmZkaUhPWlhPN2Ywem9LK2VEbXVMUjJmeXIrOGR1cWVUZFgxYmRqVjZkdFlFZ3FkTlM3ZnY4ZVEwY0ZhNmEvVDB2b3h1T3A5cEF3UmNqYm03RGlRWWUvbWU5NTVYR296djlkOWVCa2RiNEMvYkxuaFJKOGpieVppOTcvRElzUGY2dmlDZmd3TjR4VG13dUVQRm4ybFF0U3E2YlBpMmJGRGYzV0NHOFZkdE90ODVMeG8vVCtlOGh6OHJ2RGN5NEpVRWdQT0ZyZnZZUGNmaFV5ZGJ0SnZJY2ZRRTR3WFlCb2VEMkRXUUNDTi9XZ0YwYVFqVW9xN01hSzBUVzdGUnRmM2pzck1uM0hjQzh3UHIzQVpXYS9tZUdkOTJhNTdrUHBMeDN3MXlkL3hBcEdwZzJWdVZnSk0ra0g1aGxTTHZqN1FEOWIwZG5BVHVad0s2LzBoNzVxMXlUV2FMZnJHdnR2YXJyQzJsOEpRRzNORzFrSnpGTVR2c3oxemIwZ0VYc2xmdElxY0d0cGswRlhJYTdhUFhnSUozc3YwSHpzRVYzOHpGWElFMUZveFVQL1Jsejg1cVg5QkZVc2RGOHNEUGQxUjl2RDl6R2EyVjgrVnFKcTR5ZjNsUnhBZkQxRmMyWitpcitFZ3JJRlpmMnZzemo5NHoxbzd1TUpDbGpvRzE4eGE5UWd5YTlrVjdXUEh6Ri9CR0ZqSFd5WWdmaHFtSXFmU1ArY3VLL3o3dEpBcE1jUU4rZE4zWjU4bjlQZklSNnplR1lISWtCa1d6MElXcVhlYnVnRE83cDlzY2c2U2g4VlpqR1YwbUppQmIxTFd3cm9Ib2U0dms3ZlB4NHAwWWhNWWJtZHkxNjI2dFpNQzBmTFdTUWJ0TW9xREpGejJGNTgzYUN1WW1zUFVzbUc3alN6bndlTHdscWFOanArOTlJY3BBMmw5cDRxZm1mbUhQVGNRemtLeCtmcGljYWgySjhxc0c4QlZ5ZmtsOEZETlpPbnVsTkdQMUdVMmRSMTZDZmVvQ3NQVU1wTnZxK2Q4OVliejBCSkY3TzBIa2ZaVVo3WXh1YXJkY1ZsUjArT0NObFFPL1ZvSHpuNmxpR0ZpbklCSHpnSURmUHZWWExkQ1l4UEd5d2cydDFZdWxISHZPNTdEKzA4Z3lwQnNqL1c1RFl6RzVZOE1LV0RjS1pDbnhFMFRYaUgrTnQ2NnRoU1JuQVphMWorSnkzVjZCdlczR1hJN0g2TnpSUnU0N3RKNHQrVFhscmorSHhpNW5TY1I1MXBFQ240ZGZXSjNSTDl2eHkvNnFGc1FUU1FVazdqMDdNczZ6MUxnUFpOS2F4MzNvZkQrOTFOWGVVYW5BN2wzVWtUY2J4dWJ2SkRNMkxXdXVKUmJlRnFlT2lpSjczZTJMOVFmVWhtTXJWZEVQZ1czQTNwWUh2ZTNWY1RyNWtxVGpqbytPclNPdFpBa3NjTzZCVGNUU1pFWFNlTm1vT2R1Q29uV05qeXhwYTh5dEVqUEJudG1SdVhHUk5WQktYaTM5SGdQSmZEVHRoYm5OdTFZVEMzdjQwK1RpTjd1TTlzRUVqRXdDczBPNFBEb3RCWTdvUHlxbG55ampLMTZnRkZGT0lDampXWEtMbFIrdFRJV3U1WENrNTg5MU9kbDdkZDMrWDBzLzE3Q1hjbndJVkFvUmM2N3ZKK21McmVobmE2L2I5NUZJS21OWlNoR09sQ3M2Qk9selhidFB1cGUyVWdpdjdIYzFQMXc2czIrZ3c5R3pxSFVqajBuS2V0V3lmOHA2ZDdIVUlkYXJhdlpaZ0RYY216L1ZJVWpnZlZVUzB2RWlVRzVVY0RUOUZrdUlGYjJIcmRQRStBSXg4VHJlWWdXMm9TbkhOSTIrSzYyNG1udXRSOGJZVnhITm0vY095WXo1dFhkUGpjeXpUSFRXU1haUmxhWDJzQXVmcDNNUmFSWTBzNEZEVXMrekthUy9lb3B3aCtpcGVmUlVNUUtNeHdWN3ZnVnpEK2llZDZ5dFB5K2JqQjJKZHZ5d0M3OC9TTCtZcVJPbjRlczYvNGhXV1EwVVdYK2t4TEZPK1VDcDEyMDhvb0pEcXRZYVBmL2RwV09JQjBxNWF4dlBKR05EQzlub1M1MDlNaVY4bkVMOGJOeXB1WGZMeVM1UXpkSkxsSEs5bk93ODFkeHJzaEY1NmhIREk5TnlzaDN4cEczRC9yS3lwcHpyYVltN2ZlUDAxMVluZHN3ZjhIc1QxOWFyRHNZOEtSL3FhNTBVUlg1Wmw2M3NjY21MM0Y0bkV1VW5rZEdCR3YzS2t4aXozY3VSSm92TElORGY5UjRaMWQ5OXNOWUQ1WFR0NndZZ2xudEx1SjVpcmQ2UFdZTGJJV1Z2d1VYWHRNampOZ2dQTFhwZ0lieVI1VDFheEpwTS9nNUkrVXkxbHRrTjJSQTNRbGNsdXpRdWRxOXhHZzRteGpGWit4VlNIVTV1NlR0TzNXNEYvZWhXYUxqZFFIam4yUnR2cEVPUFZqTzJnMWJJRU9VaE1wQUNlNzRNckxjRDRwNXEwcTRldnc0OVU4Tm9UQy9FSGpQZkNuRVFvMUx1SzJjdTY1aW4xVng3STRFNVdsTUROMXZYYStROVJDSXpRY2tSYWZoVUFkZGkzQ1M4ZEMydVk1QnFUU0pLaHh5NjY4c21uU3dZNCtPTnRkczY5bnpuSkdMa0o0c1BXei9xdUV6OVJFa2NheHpaZ2hINVFoUjdnbEtpOFdtYng1Z05pQkZXZ0IyRVRURHNJaG15dGZZSG9DcG5WOVVQanExdjZiMmtnZ01Id3pyT3pIY2RtVjIyZm5XTDNldHZMb1Mvb1YvenpIMVBIKy8zSWI1NTZvbFpTNWJWa29EcjkwM0xRYklFMWdrNjloek90aXlhWlcrQzFIK3lYeXlEbHBYaGJoN0VRQjZDa1NDVm9TdVNrRkpEZlh4RWdsVzd6K2pOWFJkYjQvKzdlcDR5U1JsOXdlMHJ5V3k3ZGpWaEo0R0M3UzdST3JzWUxiQVJ3Vm9wcWQ1SUN6M1ZqSUJxbHBwS2drWTRJVW1XTWkrbTNWaWFjZFpGSm14Q1FFK0Y3MzgwUWVROWlVNERBUS9FdDdZWVZSRUhGZUhCZzhUa2FPQ0IvdmJPbjIzRXVYKzBvd216MWgrTHBGZXBmZ3hpS1ZLZGNaSmZxQkYwM2s1U0VrWXRwZnVsRlpqZmpSWUZ1LzgvbG90ZEE0Vmt2cXdlbFFkanVZMXZSTkN2T21oSlBnTlYxblFLT0VsK3FrZHJMRU13MUZzVTFBaXdyY1I5akNUYVNnUkw2bzRHc2ZZUUhyOC80QUlkNnVTbnFLbkxqMFZJWmM3cVlQY1IxZ0hlYzA5RTE2Rkd1YVhCRDNRL1JVN2R2c08wcStUblh4U1lUeGMrcTZ1UUVOay9KamcvbUpuMUtGSkRVZlNOSi9CSFR4Z2pKUWN4QWpTT1VDdWxNejAwb1pOdXE1WmI1SmswUzl1ZlN2bDZTWmo5aW1SY29lOExwSlMzR0pIOWpJVEcxaFBtNTlsSWh5QXhTMkNOTjJDSjU0UGJqeEEvMHJnQXNnVFhVL1FlaUlRT2dZZVlJa0xqTTlwaVlkL0s0aHVLMXBEV3BGang5K3RxbWVIcksyRm00RGxqTzY5Nzc0ZGw1aTZxeHVuSG15RnhuNjRMNW85VFBraW0rVlZGNXkrM3JHTG4xUmdsTmVQNDhtTXBWUlVwSlBPSGZYK3NFYmg5a2lYOGtRejlnMXFpM0ZCRkpSdTFiMkZwVHJxVlBWZGg5bnZhTG1BZjZNSTZaWWd2ZGF1QVNLWFBaVnNNMHNacXNzWEdqcTNuSzFVcGZXR1ZFUitGVWJWWWFIQWpzVytVeHp5bTlrOXdjS0U5Y0tHdXRzYjZsWUZkRG1jSnhORlFwSWhjcmRDb1laVTY4N1pKRnVhTk1PVms3YXphSDFTNDlxU0JLRWZQdWc3VDMyMlBmY1A3dFdKbTRZbzN0cDFCblYzenc2Nno3ZU9CZGJnZXVYekgreDNoVVd4akJUNmkvL2ZPU09ld243Qm4vdTlvR2ZRaENzOFFqbU9uYkYvRGNEamRLc2VtUlVMZFFnd3BHazh4UGE5VEEvckpPUExUYmFoUll4RlhJQ2NWM0l1R3ppOUxMMjFmSzI3N2dNYmZoZXgvSDd4OUM4NmVRdHlUVnAvWVVMaC9mZ2hQMVRQNi9MK01QTzd6Wis0MVdlOWNvN2Y1WTZ0RmhVWU1BSHdQV1RQU3lxdDd6MGZEM2FOL2Z1NWVrNzliZ1d1bDlKMmlnUFJoMjFkcDlYOUJ3V3NZeG5ZZSthb1N1eGhzR0NMR0lhMGVHK1hQTDhlYVl6K1REV1g2aENPRno3Rk9SMWQ5UE0zNDVyYytKLzZUZWpwNEdMeXlWYjVLUFJkSzVFMmxuZlB5aURiU2JiQTB0R0VjZjFtTG41YmpES2VEZFV0RmsxVTRZNnhNMmw4UFdSMjVZK08ramEweDBoTFFtS1NmdE5ZcDhraHEwVmpEam4wcDBoUm1ua3hKMFBlU2xKMzA3ZEVQaTRCR1grbk5jZFdocmFzUWV6NXhTbUhic2pvQWpDR2xZNWdCeEN4SXVXdkRJTjdxZjljNi9DTUpPbVVMWXFJUm1OZDc0Q0ZHeFB2SmFlSFkraGtzdDFYZ0kzWXRERTVKVTR1TURBT2pxcEJiOXhzWnQrQ29OUFF4SEZnbThDQ0pXSHFMdDlPUC94S2VTcFdDVE5PMlBNc3NnV0QrQ0JLekRFWjZSckNqc0JlOExaaXI4UzNIK0g2S3MwUE9iUnRFdHJ3aVhHdDZSdlFPVkJqTmtxck03STBnVXlvSlR0bmJQN1VBbHBFNXkwSEdXNVdMeDBPOHliUE1yV3M5M2hDd0diS1dzOTFyNGNMZjh2WHJJZlkvSWgrRVlBQmp2aDk1VFdWR05hUSs1K3pSTmV2cldMbEZkTW1ZT2dSVUpTZngzOHZsZW5vN1NKQzlUd2JSOWNodmlGcTkzVS9xRXRMaDdmNVFiVDRMN01kd0FEK0pOZTZ1OTJKNVp3U3RCWEV3UEU2MlAyc01xRkZQTVJPN25seDJyTG1tNnRBUkZONFhhTi9UQnErczZtMWQ0ajd0RkJleXh1Q0wrUWlvZk9iRjJwWEFaQlZjSFZwcmVuWlhienBqV0NPY0phanJVREVmeHZNWUR5YUx0VWx3dWlKUFBlSCtkSTdWV3V1NkZOQXZKUXg1TkpNYjdEZHNxTmVKR2NyV3N5QXBuNDZsRWJEMG5TZUlyMzU1SHk2czhiaHk2bFM5eFQzMWRBaEdkUjkxOUQrR3VnZ1NKU2Z3R2NaQmp2djI2djZ2T2tEYTQ3KzFQNDNkN1BrSGVySGJZMkdkSG1vVnhkSUt4eklLMTdyLzY1RVdkZzQzUmxwK3dlT05sWHcvRVhOUE5Vdi96RE04aGpoT0trZlh6Q0pSbTVuRnlucHUrNlJJUHd5RjlDUmU4WkswNEZhdEV1T0w4bzMyZVl3d1Bwcmd2Nk1mRzZOTFQ3ZE43OGN6MTA3QnJmbzFDdlU3U0hvcGhWUDVvRWcyczE1OC9jNjNuSzJNUHNYMGxhektNdG1FdGZ2QlNEeGRLMnAwdFhSS3BMT1Zyald2ak1jak1zNzhSSXl4VG9FakJJOVhCUFA4NENGK2xCRG9tY3Zra1h2U0E0MjVocFVUdC9kTmE5T2lReDFwZFEvRGxFWTY0dHBvem03SHU2di91a0dTTndVdjVybFhHdjdOM2MrNjhkenJuSTVKZWo2eU1mRkp3YnAxU1Nva215RGRRVlRraDBBWTJIdU9USEdRU1VIOHhtdzNNd0hZZWt5QUxpaWd4alRBYlYrR2dCaTBXQjhxbU4reitRbjl3QjNHRUNBSERCSU1wdkYyWnpZYllIQzhudWRUOE1BVlRUQWZuZ1BtK0ZWSW9tckgwSlZxZytzTElrK0ZXK3hpVDRKYUVsZUovSFhuMS9SNng3Z0xXcmdGTUtPWjEwZUVLbjVSVXJmcDkrL0tpV0RQL0FmRW5sbkFUT2IzSVl1WUsyWlltNXNmUEJXSGp5cWs5RTU0QzJuVkNxZXA1bjJBQzM1SWtTa1k2WkdYTHZiL0dKOHArUmJvb3B3b0tjQ3RqQWg5NEh3Ykt0MWFOTUVnNFRhRkxjaWlSL1FZUGJmRGo3UVFodVhOWGUrWTBMd1g3WUZYdHJXWjcvRWt4c0NDUysyZnpQbGhhYU1BZHNRQmEwejI5eCtpOTVuVm9xY1AwRlRaTS94MkYwTzhGL0Z6aU1PYU5VSStzVGhjNno1RVBObkhJZVM2RVBWajg0RGVsM1BXMmorSzZMdW5sc1ZWY0pocnREc2tqMXIzc0szNExHcjVJYmt4REFwMUliTnVBSzlxZFpwdWU0N0ZJZG5jUDY1U1JHdkRCWDM2d09nTkdXcExSNSsvQXBwVmV3WDBFdGdnbzhCZlBYcEhBRHVnT016OC8vWmNxMkhhdVIzc0JwZmQxSHYyY0lOY1JtZFFIYUQxNjN5ZDBlbitJYjd3TndEZnRXVC9Yd0l6eTJNTkR1bDF0QWgrK2s2OXJlUnJIYkJISjhWcERuWG5YMXFvNkFoUjhPN3hDYWFBK1ZFUEw2bk96dUJaRmNTRGozVzdHM1ZjZ1VUSS9wbDNOYjhUT3cydjR3VWREQUlEVHMwam9pTmcvZ05kbHJ2bjU1L00xV3pyNlg4NXBhZDdCbS9NSTE1aEw3TWdJcnNWNjg1K0xDV3VkY3I5c3NvamhtY0dESlFCancyZ2swUUhUOGpEQzl1cXgwdloyalBCUkhLVmV3K3ZEd1F6ZGxYeDRMNjFid09nUUVDdDB0ZkdkVnUyNjNLcFpVZmFGUTlaZE9jYXZvYzN2Z2xXVnN1QmQ2ek5XNmxwVEZub0pSalRUU0JDM1hORDB4RjZnTXByWHR1VU9sWkFHZ3V1QVpHUU9NZldVMkFiQ3dMY3hkNVhsV1UxNlNiZk4xeFlkVHlxUU1mYnVhL1lpOG5xTk9jZkxSbndNWjdYWDg4Vm5zUTEvYUx2WGhiY2MvbXgrY01zbmQzdU1XeEZoLzVpRHZILy9YeDNjT0YrbmQ5OSs1ODdOd2gycVlUN3B1UFBmclQydHovV3IvNDZMZTYralQrVEw1Wit0QTcyY0gzMzdZNzdOUDcwLzBQLzNYMitTOXpUdys2WUZqSDJRWTY0NU83elhiYkxpL0Ixbld1Skc2SnZnNTIvWGIvK0h1LytnTEgzNnI2V2YxUlhmT08vL3ViQ0xFN1hkNS92WHRmWkxvK0wzV3Q1OSswT2Y4NTMrMWVmREJMR1NWemd2NUoxUWk0UjFQanUzK2l5ZiszWE9mbk56L2JvQnp5SytqcGUrUG9jMy8wYlg1b1hzWDg1TFBJOS9lY2I5enYvOVhjZUQ2QllwMFc4Uy9ITWdydlBkem03Q0tONkVmSzEvN291NXNRUGUzYlh2M2wwTmYvOStjNzkrVE5PNDZLOCsvWS82Rk1XbzNFR3IyNmNMdGYrTGczeXUyL2M1N3QxNm5wd0hkeDlLMTczNjg5MzYxUHg2azVldy96dTIvLzV2L1RqWTNvZ24rQU9mVTh1SktIc0pZbmNWbCsrcmpNWSsyNSs5NDEvZXhWSEhQYzhzSTdqOWpwK3VhZkxTQVBGa3pUZEZTNWFuNXhNTGk5MnIzaHAvK2ZPaDI2ZTB3VkJDeFNmMFY4ODJiSGlkWjhYNitESDYrNFVyL0VVOGNvUTZndDJpUnVuNURaYXNhejlJQjh6TjgrUHU5ZGdGdjljVTRMRGk1L244Uzd0ZkJtSHFkYjVyb0Q1RW04VSt2anZ6M2RraytobzQ0UVpiYlBMNkRyZkxWeTRDOUdGM2o2R0JSb2RXZWg2WmRHMjdMUEFMZFphV3F4ZkR5NnM3bVg2WTVJM29hbS9hbm0rWDcrU3Q2MFRONGJWVk9CUEdSMjIrZ1hyMXdPK0xpcUtMUC8yeHgrdW42eC9PM0RDNzI0Vy93N1hSYjVPL2RjeUszN2Z2WVovQlBIcjJzZm5wN3BUbmxUajJDV1pXNUMzQk9zVE9mWkpuRDQyTC9kM2FZcHZieGFKK1pKTzBuOWR1OFZhTmg1cUNxd3A5NmNMOC9YbnU1aWVyakR5OGRrSzFxYzR5TkEvM3c3QzcvZGplckxlT05yakwwTkV5YmVKY2lSUW91enVidWNJL1Z3WGZvUW9yc1NQZWwwSDZHaTc3RTJmNzlJZHZRTHY1MnUxaWRFdUx5WXdkdk5xcTlGdUdMdDlnVW5kN1I2RDdvcGs3dXM2TFl6MXo0clVxeVc2bzMvKzJFTkloa0dmVCttKzkrbWRrK1h2RWk5T21iZDEzOTVkbDVnaHZhWlNHYjJxZXlkMHZUWEViLzAzV3BwZ3ZWeERUQXRrSU9tT1VqWWQyMTJ3aG01WkVUTERFTkZiZDlrNnphUDRaMUUvdlNwWndaT0VjUDcvc2ZkbVRZb2oyYmJ3ZjZuWGJqdWxJWlFkWExQdklVUWdJUVVRZ1FBTi9uSk5BNGtFRWxESktLNmQvLzZaYjNmWHdLQWhNcXFyK3B4OFNMTklRSlBMZmZzZTFsNHJhL3JNZnVGdW93bk00dDQ2Mkc2aTlmNTJ6ald3bHJreEZPcm5IUytKM3hwYVE3YXIvUGMvZjJQZ1RUcXozSDFtaVpONUVMbndoTDQvMysyR213QVBpREYzQSt0SHRKKy9yMzI4OFYyLzB0SXBtT25raU8zY2JlYytmU1hiVFhCamd2RitvR3grbk53ZmhmbEhOOXMvWW53bnpJaXlTZkgvZmx2TjhmT3d6L0V5eU45YnZnaTJQNkxOajJpZmRzczN1LzBSSGJGRmVHRjc5aUxhN1gra3hWWEZjRVV3RHRzSVAvMzdPazZ6Kzh2c2EvN3cyV3g0WkdVcVgvazZQeHAyNCt3RzJzNEd0ZDFVK09kdmg5MjhkNDUyZTFoUmNLdi96ZmFpek9SMjQyaStaaXNkUGpFMk1SMU45eEJFODdWLzliK1hIVGttSHpHOFgrMlVINXVFRGxvY0dYTmkvV2Mvb3V5eitYcXZCZlM5Yk9KNUZ4L0ZkcmpObGhrenRwdjcvdWFRM2RkaE4vK0JoN0Z3ekRHYW4rWS84bnM5elQxMld6QkJzcXJ6UFZ2eWRVdFVVRnV2ei8wbXhyYUdyQko4UVhCQThKRS9Edkc4K05rOE1EYWIvYzNjeHc1QkFoVjBpSXEwbFU4bG1MVGxacUVCMmMvTHQwSGErY01YT29lQlBWcTZxcmwzSnRMUlQvd2o2dXNoV28vM3cxZi9tQjJYYWpzaUpRWWtOZEU3U0pHUnJJSVdnVVpxNUZqR2lraDBTYUdueUNsRVVXdGppK3hoOUI3SmlRTjRML0pidjA4QTZnUmZyWDNUK2p0YVlkSXA5U1o4Rm9GY0ZQNjdxMStnYXoveG93RStYbFU0SUR5SjRMdjVtN0lQQi9aV0hwaWIwMkFhQjViUTI4OVh2YjIxZk5tL1Q2VHY3MUhuWldCeWY3eE5uMWZhbXR2UkNESWlsSnZtT0xET081WTVvUGRUdkhaSW1oKzBIYjQvZ3JGK2ZIL2Y3Zno4MElpejNDem1xVTdrZVBENHI1azBESnp2QkJUSHRuNkE3K0tuRGRXRi92MDllajVhL05QeEl4MjlhQXIzWTNCNTNuNms0K2o3NUpTTkZjTXV2MGZ5djRydnhoY05ZSkhRb2hQSXZ3V0FoMzZDNyt3b0JHSW0vL0tNNTRCbkw1K1g0NjRjdktXcjMvV3UzaGt3Y1gyQ0d3bURidlc3UUpiRWUvaHpaUmZSNitXNDhwalB6MWRxZnFrWXYvejVjcEY3azJXSkdoMlhJTnRZdWpBSFF3bkdQNmZlS3g1N0pKWGtjWlRkWTd0NW5EM1gxVy8rVmFLTUF6M3ZKdmROcnU4bG5UR1ZadnFxZWNqZVo0b28vaHcvQTV2dmorZW5YaUNWWWhuYWZHNUQ5TjVEUjM4ZGhINHl2cG1EVHRJNWVxb1plbEZ4VG5WT1VGRlY0K1RPdTR3OG9iTkRsbklvclZHMWN3bDZ5czYxbEFzYjM5SjFTUE1lekVVWE1qTzN2OGxzMWJvd0h4UHBpRlJ6U2hwaG9WSG0rbjd5K1ZFL0wrNnZ2K0wxcmpWdHI4YzlvWVJTZUEwbGhOcng5amNkVXVYcDZwM0NmQTlSZ3JaZUVuTjM1a3oyRElYZm4vd2tQdnI0OTdQUnpyRkhseW5wYVdpeXRrNmVZTWhsZ3JnL2Vkd1M4eW5vNnlGdDN2d3kyMXpNOHBYWDdMM3gxZ3ByU1ErUmFtd2hRNXNvdTluMVhxYVMvcGFpVFhtODM1SHZjMHg2b3pWQjUxTk84WDQ3VCtKRG9KcHJ2RGNNb0drdFByZ1dUK3owcTl3cDNCczh6dzNEek0zNTlLTW5uR1BIZXJxeFY0NHRid255eGt3TlMxcjVhbWNMRWlVdHpsR3NyRmZOK2F2N2p1ZDlJM1ZtcExudE0zYmg3bndybmRzOEJOR241bHkrN2dxa2ZZejhyN2gyZlhYMXYzMytyZnhFMlhyeEtJWnFULy8yUGJtV3hDSFEyWWN4Mzd1V3RQVnNjNCt2TmV4aWU4bUhjelhlQnhhSGYvODBXbzVQdy83MS9kNDB2RFRiczhnOUZpajFTNzBDai9jYXNPUEtDb0UrZE9mZ1dHZThyNTlJVStxZGVWN1lkMjk4QXJWenovWlZ2QnNqQlNTQlpZQXZjZmQ2VGZhYlNsOVY4b1pkVG5JbWZES2U4T3BndVEzZTBnNThaazkycXp0ckN1U1NnTTY2N0pPeGUzNFVXNVJzVmN1NTM4eEhvL2ZuMnR2NE0yTXdpTGtmRnJjZkdid3h0cTByUDdwb0s0dTYvRTM4TGxMUkt2My9sKzNNYkdleC82RnMwK3JtVXMyNlJJbXk4NFZaMGVhZWJ0YnVxZnpNV2FOZHUzM3Y1S254MHJGYjJyeHIyMVp1dG1zVk8wT3NqT05razl0a2YwLzQ0QzNHTVRXSnA2L2k1a0k4Y2QyZjFjSkc1ZjBrRlhQcjJxNlpGelF6bjF4N0JMSWtyZjJVbk9hOWplMHZJdW9xWW92cjUvdFQvTmJTdVExTEVuNDZqc2lsVnBpY1RERm1LVmE2LzNldnNaTFVSSk00aS9wV2RzajVpVUtJTlg1cUQ3NzFDK2k1RlcvdC9IUmNYQlhyRTdLYnYvejlNN0tkdHZrdXo1bnczNGhmRW5vRGk5azQ2ZHJHYmQ3akhmazdYZjErMSthdGpaM1B0OGxGc1R4amdWU25YVDV3OVYwaFBvWnQ3ODZEMTFIblRka2RiSlBjNS96UzJ3MUZianUvakRwNi96eTNMaS83ZDZ1M1I2dmUzb2k1UCtqemhBTUx5WU9aODQzNFpkZlBSQ1hPVitjdFNreVFhR21iczRUcm10d1BTd2ozUHM5dDN5TGoyWTd6ZXh6MStkV3RUNlRuTXB1OWYvdTFMNGgyYmt6Vk9FRzJzZldzV2V0NVJlYlUzbk5WL21KUFZuOWs3OERrL3pXY25ManYxaGlQZDJYOGgxVGo2SzMwMEJIMnZOOGYvdVd4SU5oTGNRUk14UE5KOHpudTAzeGk4MXdTTzI2MFFaYkJlK3FzaFIrZ3h3SGh6amg2VVl2Y3FxVThHV3BIOU5ZMTcvdldWOWtnYS9SajlwbDdaY2VxNEtNZjd0aU5yYmMyWWlTWUtka0grSzJYWkxIc2VVRHZPNCtmZTZldjJwdUloRzI4bkJEcHNSYmpMeDk5MFFDYjF1RFlxdm1mOWRUKzVYbjZST2RkNjh6ZDIxK3E4Z0tsMktzaXBzMzI0K3U0c0xqdm4yNWp4cHB4K1B4NEZPZU9iVzc5aFBoVlZzcElQVTYwZHFFSDk2NTN4NDVFWHYzYXI2K0gzRWhRbFVRdnJzZWZ5U2pyZUEzNWF4VGVuRnZabGUxNElUZGxWOGVYbkw4MkwzUzkvcFYrVDBySktxOXQ5ZFgra1BtUzE3OHB4aGQzM24rVHZNdG5ucXNZUHhFUklNZ3ZLcnVJZEJFdUl2dnVmR3lTcTNtQm5GK2dqalpWL3ZLZGVic2dUUHNHOHpOaWIwMzhmU3ZWUlFmN0ZUQkh6QU5LT3FranpQQWMyZDIvL21qakFFTi84OWl1V0N1bEpLWVhjcjFyempFNHRvakVqbXliZi9ROFA1QWRmMkU5cWJ6T1hjR1VQTlc4ZkRLR0xlWnlIb3pqUHA3YmVPMS9RWHgwSXgwbXQ4cWxCWDBkT2pPUlF2Z1RQcm1uZ1l6L2YyUk9Qd0d1bVlOaDRUanIxTWJIeVNWRjEzZlg3TjE1Yy8yYllweDZ4NDdVak9GUDVvaUpQMFRrOFN4NDl4NTdkb2loTFZMUEpIdGM4ejB4ZSs2cVBUR0pWNVYyTEx0dTNYbVliRit6bkdxRC9YWHBDZEtCeUViclV5TDVPbTdoSjM0dVhtYWRabU5lNzdXcWV5UlVMck02aHR5N2xqUkVsclFPMUFYNDJKL05xVmZpSTRSNDdhM2l3MStQUHhrdDRmc3Z6MEdPZHE1bEhvSmV6ZHd0enljUldmcXJwOFpBYnRyY3ZoQzdOQmJPVytpRS9PcG5XZDkyd24zOWVKRm5JR1RxemRkQ2tNUnhJRkJXaGpiSDJTUENnV21acjU2cWJMMDJNVGwwUG81MmpoWHZXN3piTUxDTUxTRi9iN0hXaFhQb1d2d0ZwS1luTGJGbWliTEVhOVJQZWM0VDlyRkg4cmhiMUMzOUgrUnlYVXRLdkZRUDdseC9PMHZNRmZaUEhkRXcvV1RWWmw3eUNNL2xaQlNQN2RIRGVWMk1INnRzUms0eS9aK1phMjlhMzd5YU41elhIN1hmV3dxQ2RhM3U4ZDlSdjYrcXFTUWpZcXVUZVBtM3FhdFl5dGJydHNiY3pnRTN5c21ldlhwWjJKUGRGVDQxeXdzQ05xaGxYWjFpVkRmSFFYb2ZpNEZzdlNHT05MdVBIVnFSWEZ6TE9VM1lXbFlaai9EamExYSs5NkxJNm45b0xhMGs0dnB6OGVEZ25yOU5lWGR2WTEwOS9IZGdEbXZ3cnBkQUJXR0hzL2ZYNTRTQWE3cEZ2aGJiWmRFVDlWVUo5L3YzdytBYzJ1MGRlWTdpMDNpYXlqVkw2ekovL2Z0ZWdnODNJK3VqK1h1SDNvNVZZSjNqeitLOHZhU1RpU2dVMXQ1Zk9SWVg0aXNZYmYyTUZiTE80YngxYjhudUREMGxwTTc0UjE1bkhOZlkrNUlhNVg5b1B1Z2NPb201KzJ2c2JjYWgvcGVQWGFZdjBXYXZCUDJBNXJVNHloTmZsenQ3WEFQNlhINis3dG5MV0s4MitLNi9HYWJ5ZnMxc3RFVDI2REsxT2l2VUl2WUVISmtTcEs1dHhGTUI0bDM4SEJOa0tTc1RkQTdNa1dOSmtoYnpQN0gzQkR0UDBNTTdmbmsraDBEMGpIc0Rsb3gvL3ZZOUl1MkJHY2R1TUQvL3ZuVVg4OTEvaGZzclp0M2pXeVQza0wzWVVWNTREYmpPdXpMMjcxYkkxZ25McFQyS3RYNFJBL2EwbU5qalJlYTMyY01Gc3BTbDI1V1BYakpiQkVKNDlBWEtBQWk4djhaRlUrT0QxcFUyZ2NydkJ0SExId09SNzNRWHdFNnlRaGJhNHVQd2UzSnNLbVEwUFlWSTdTeko4OHB3M01kaTgrejJqYjBId25mUyttT2k0OWorSDkzbEdSaHlOQlZxTVJka2p6dmEydVJReEQxcHk2ZTNENVdQQTdWSDJaRTRra3NSZ1RVbW92ejFPRjd2YU90Z2kvckc1c015WW1BUW5mQ2lheG1jMjRWcjdGeEwrcUgxOWRoNzVTTFhHaDI5U0Z1NGZUMUdTeTZpN0R3N3VGNGYyNTF6L0xIZS80dnlRVDhQUlByWll2UHNpNGJrcWJOL2RKZGJJdmpUQjRham5TZHFlOXByR2I5SDhzNjFnazNRbFZlT3JmL0E3OWRKT3F2NVJQNlhwdkxodkV2djdYV3pHQzcxRkZrY2ZPNG53ZFpiYmhiRHFTbTRYVGtNYk9Pb3ZkTHYrekxZUkMveHYybXZMNHVocmNmZWRMZEFTZWNRNFBQZy8wK2V6NFBsYk9HTDhRWDc3Z1BiM0E2NjhzV3hwQXZ3bXlkeDhwN0tSeHpMb2VSOERGSmU5QlBsOUI3Sm9iZU9SVmMxVXpTUk85MWtjY2JQQmVmdThyRCtBY2V3Tk9tOW52RTczN3VxdVVWQ3lKSHZOQjQvcDJ0SnA4QWU3elJWNTRPK2NmVHczcUhxeHprNUQ3bC9WVC82Q2ZEV1I1NjQrSmZXSis4T24yZjQraEsvcC9MZXNmVzFhejNoWnowTXlYVVh3KzdMMlUvTS9Yc3FuMkMvc3FUMWUvUnl5dStMbmhlUG9TMC9hZjNSMFZQamxkWUxVc2VPWjhnT3VmZFVqckFQald4dDd5Zkt5clhOeTN2MHd2djl4YjgwRlIxQlpGR05EM2dzWEh1OCtEN2VSb0Z0Y0o3d3RKam54K0w3d3RmRHZ1WGFUem84c0VKMWh5bGFtaEY2eGVmQzErNms3OUhMRWlVSWovc3lzUFdMSjJKYklCOEJ0MmhyK1B3ZTVPcW1YT1JZNXhqUGF4dlBrL3g5N3ozVlRPQWRkNS9FRVgzdlR0SkpDVnZST1ViQW9HU2M1bDM1NGdubkxlcStMTkhyOElMZngwZTNjd242OFE1TllTMkZydldFMThObU9KWCtOVStKS3U1SHQ3TVpUcC9lU3VKbjErczdNUStJY0xrL0R3aUc3eC80T0ZqYjY2SncyWWFjUnpVVDE1TGlFa2FNMnBCTTdLeGdsMGh2Z1pJR1hXM2hZNXU5SGkrMGVMUkZ3aE93bEFicTgwS0xaTll2VytCVGR4YURWWHdJRW1YbkVoYnhaNzhyYjlFckJ6MFhydlcwUjdhZUFoTVVZVDN0YUFsUlp0ZVdrdTZ0Q1pNWFljV1NURjh3VTdBMUppalVud0w4VEJQNTZFZHk0VG1lbmdmaXl6OUs0N1U4azM1WnNGZmhFVjhmNHMydXRuQ28rdkxIUkljeG4rSFBGWE15aFhOci84RDd4b2RLL0RROEIvMWxkdThSc1VNUDdtdDZPaEoxK2hNOVIzencreWFucWZIcVk2THZQQ0VBL1E1bU85azV0VDdST0dIM1kyWjVaaENRaVlERmorRkpWSVVQVkNwQ3Fwb2MyT0Q4OXhINzNySGxiYUFxTzJ3clBpYjZ3Uk9rV0l2a2k2K2FPMDhsT1p1UGlVNXJIeHIxRlVGZ0xRRXRLaDd2VzJnNzc3NUVBd0dmYzRIWHo5S3hUa2N0QXNHWjgweFZPQmMvdDBXZTA4TjcvcFNMRUsxMUFnc3J3ZmQxdE9qcHg3ajc5RU9MWk02MURWaGZsdFhoL1VpbXVUSllYeUR5T09qS0IwOGNMK2JrZXhLL2x1YzA3T2RzdnVGNFN1c1c1dzdmY1d5VDh3UjBkRVR6VXB3WEg0dk5RbnM5TTJIV3hCTzFUakdXMTViU09KdFhyNVh2c3pELzhuZnFxOHJGRjRPam40d2pyUTgrZXZuOGtWekFicEE5aGJDRG5lTUExc0tJOTljNjNrUDM1WFBSZDlQdU9UTmI2VnA0VHg3eFRzSnZneTZmelVYd0NmQjlpMmJrV1RGZWcxUFhDZzdZNW41ME8rejRmM1NYcHlQb1NXRzcxWC81aDRIdEhleTM4VEd3dFVYaFhuL1hlc3JGVGVYUW8weCtYaVFmRVRDTGx1d0YyQkEvTVVIWHpMWEgrSHFuRDJMblJOYzJObHBYNmpyVzZNY1UyLzhVcjYvejZXTjVEalUxVEpIbGRMVGNKNGcrQ3JiSnNhUmpvSWF4SDhtaVk2K2VCMEx2SDNEdThoeDY5b1ZSNnRveTk3SFlyanhoeEh1V2VRaTZFdGdObjkrZDdJbUU1NlFDYlBxOTg5WVhqZGhMelBTdEcxd0NTOSs3OW5nOTZMNXM1aWxqeUJzdnZrOVdpNC9wRTRtdis2RGJFUWRkaVk2M1JMU3RKaStkeDk5SjJML2V2M1ZYaTBINnZQRFZFUHhBVnpBbEorbUVQdmgveWdyUEhhMVBHT1B3M01TMkdsaVExd3FQYkYyYUNZUTF6eE8xalM2d3ZkL2ZEaEpqNndzMFQvbktMUWhEK010eGtCSU5JNklaSnVPNStzTlBzUTk2bGpTMWMzQ0UyZHYzeWVvTjcvTUdVUTBZdXRBUEo4Vit0Rmo3cXJKRzltamppVDRia3hPd0pzSnY4bkhCY1pFdmdEKzAwcnBPb3Fubkk4dUREUEM4VnpzaDZpNjJiK1BOODBBY0xmMGtQZ1d2WkM4c01tTG4reCtQNTB1bWgwRkVJbzBZNFJobDhzSnM3SUg0dXRudmN4elFCT0xuRVB6WHZvemphRTdyNnRrYTBQckdVZXRxQ3hldmRjdk10Tkswdmg1NlNSQnJYZW0xVU04SFZrdThQajdVWHViUDRuc2Z4UG4rTWhQaXRSY0JZeWVaNTJTdkkvRVcyZi9EaitYcDZMOUtwV2Y3N0JnZzFZU2Vya0VTY2g3WVpTS3NXanBYSGk5a2dwLzBQa01pRk1wdmNleGZPU1ozN05OSC80WFludVI4UkVKOEdGaG02aWVkRk50QkhPZC9UUFRRdzdGeVYvdUhTZlNWbG9BbEExYjBJUFVFYWEycG5aVHFJOGJ6dmd6NzRPRE8rSHlRM01iQ3M0RHBGV3kwSjQ3d000VkVwUHFKMmd4cGpEODNUWDJJN3hISEdWcjM1Wm5hZWxnREh4TlM0N1NGRVdnZ2ZzU2dVRUR1clc5c0hEdmJuNDZCZ1AwaE0vV3MrT0JZcDRVdmhNZEFIRDRQQk9KRFVGdTg5ZFl5SDFCZkNQYnN1RVBPUi9lNDYydmU5UXRXOEYwanY4QVRVSUtmSGU4eEtPa3NBM3RJOTdFc0ZvQjdZYlovWUpGM2hQZG9ITzkvVEhSbTU2S1BGY1IyVzI5dHhvLzJoWitkbjdZNDRoMWhGUHZpc05sNnBlc1UyeGZpUjRIZmQvcUk5VGpvbTZrWGdjQzY1SWw0anVaem1NeWR6OTh2OU80a0hjR3hUbTN0Q3JZVm5HdEpQQkYvZjRuQWZwQWE5MEpiUGtlNWZTRUN6NE9ZWVUzby9yZUtPWWhacHh2d2VULzZKdkgzTTN0RVltUlBYWUUvUElpWVg3b3ErY2NmM1E3dk5WMC9kSDNRV0RMekdWdzFYaUhWUEJUbWI0cnMzczI4SGRzbTV5cDY3TS9pWG5HOU5UaGY2UGZsMUJNQmc3d0lRRU1MNG9XVDM5ZVBRVEtMcnYyY08vNU1QdWJUMDlGWm0xeWdkZzRmaTgzelFJRG4vUWZNbVd1L1FpWDlnS0JSS3ZCRVczV2kvV01zQUlQOUxyZlJQN0UzQ1oyb21VMm10aGpXT2F4UDRyKzhncS9LRWYzQkdQUURFYWhJU1BtOEIzSG1jMVpyZUk5ZW5oMEIrK2trM2h6anZ5ZGtqcERQU1N4RjVtQXBIc1RQY1N2S2ZSdVhnbjF2K2x4NFBNRi83MmYrVzc2T2lhMVcvTFUrOG9sR0dybTNGdS9MRUo3Qno0UllvYkJmZmZiOURkTE5JbVBLWGc4WGpvVWdiekNNbnJnUjZQbU9qcmxkSmhxUHZqQTdFQ1pvRU9KT1hDdmdzZCtycVZLTTkzOTh2S0dhVDdvNFhQaUNlV0huOXZBK3FmYndaL2k0bGFhaWtQRHFQQzNlb2c1akpDN2svTXdEM2xkUXZkMTg5MFJqQXpVRHZKZXIrRjhZKzhrc0gvdS9ZSHl2OGhSd25lcDVkUE84ajg2RmZleGpZSThyN1hWZ1NYai9YZDBYZnkrT3MzRU0rdkwzSURGVDEwTFNGOTJqaUN5ZHFGckVIUUhaK2hhdFY1KzgzN0x1cmY4anlMVmRjNUhYaXp0ZjczOGNrditLTnYvWGQ3ZXVGOFhSUHJyUmpMdkwrNjhxSjdlc28vTklhNGIzUmVQb21YazNsVUdlZVB1QWo3Mk1TbUE2U1dWbDFEMFN6QVBsUVk4Q0s5NUI1ZzJ1WGRRbWNFNkRwWFlaTEYrS1BPOUx4NVpESjRsM3JnM1Z0SktTN1pWeStCdFVuT0FlNUhXbVAxTHgrNHpiUGIvdk1GRE50U2ZxVzZhakFYb0IvVndQaDFZcE1oMnh3djFKOUR2UXZaaGtXa2ZLeWJIMHJhZkczSHdHT25NMGV5UHZBbHNQdmRmTndpbjh4clV5allFTFh2R0JkUTc5WmZrM2M2aDZFRStqcUdVR2tXVnU3VElka0t0cUlIVGJZYy9VNjV2N1hPMzFaYStwMjRzbjRGMEtzc21nbFJQMFFWa2E3K3F4bHlnUVdiTHFEZU94bjhIdWJoNUFpeVd2NklCWCtoN0pySXFVYVdpNTY5SFJpK1V3VUJmZnRLNUVkWGlHQno4eFE5UmYzWjcvNm5QaU5Xd1dHYW93NThvSFJrZklkTDF1RmdQWXVRd2VORGhBSythOFE1Yng2cXBLR2lqWjNMdTUzb1JvMyt4dzFKMVhhQ0U3OUUzcjA0cmFxZmFhZU1XdjhEbkdRaGo2YXlQVEpjak95WFFIRkhuckpWS01YajQvZG83UU9maWl1Y2ZYdURsL0Q2OUh5SmlrL3VubUdsbjM1WlgyUlVGdG5lby9VVFpNcGsyZ2RlV2pyNXFIc1NucjVuSTBkWVF3OXF4ZVNSTU5xZWJGRWZXdDN6Zm9Pai90cnlxQ3BUVUV1ekhoeFdlS3l4eDROR29ud2JzcnFQb21rRzFMZy82cXFDaDgwQlNJK2dxc0tISkpZMDJEREw3RU9WWjhJTm1TR1dRNHlMb255cTVrbmE4T1YvZllJN3BNOFFHbGNxajFTcXF1QzZSMjhMVWdDK3BZS0FFRUNOSElnOHF5WTRNWFVPd3lLQ0U4OHZGOFlib1JSWDJQbTJwMC9aaVNmL0JlMkhraXRpT2FUTDlQWVBNUlIyUVoweWtlNTc2eGNlM2h3ay9NRTJUODhKZ1JQWStGSnpoRXlaa2lYUWFMT3gxWmhHRXE5dGRERWwxYjV4WFpFL0JuVUQxZGVrSndjTzF0akxyeWhjd2I1UUxlRGJrM1VtMFZ4d3RTNmRFaFVxY1J4UTZrM3U5MWd1RklheUtueUlMcThDS3dwQlJab3lNU3BPMGNlK045cGs3K2RLZlRTeDU1b2g1amp4MGx6OTgwRmRDS2wvZm9HVWZaWEVGSEVrZnQrd0R2aWYzVmtlcTdiSEdrNG9uNlpTQVljWkNZdTRFNDJxS1VELzFrdEhGdEkzWkVnL2VUMlJHazV5MHlGaENoQzlKbGtQQXJyYUN3N2Q5MHdUNnlCK3k1eWY1OU13ZFVJMlpaVTZxSDhqd1kzeG0zSGh4UEZNd24yVFhZZUpmbUFmVkM4VHVhR09ab1Z0UXNZdk1tUTBIaDcrQjdvbTk2YjQ0eTVqd2ZxcFlyL0w0VDdHRlQ5ZTdFVHpwN2VyM1lTNHlUSjhTSG9Fc1YzR2szaE5hbm1mTCtrRmJtelF1eEg4OTNyNWxGTWFvZVo1cEoxdmp1YnlmV0UvNzlIbG5uVjhjZXhYZm5lNDgvNHVnQkVQYVh6WUl5Mkg0YnBKMjFpNzFZNW1zSm82Tm44VHhocXV4UTJ4VGphUGpvcjRkSHBKb0NzazVIWDRqWEEwdEpIU0hjQnFxNURQcG1paWFkMEZkWGU1aHZDZTM4WHc4UG5qVW1TQUY3dUFjTm9QN3dabTZ6L1pJaGo2NXMyNVZQZC85WTlrNnZqbVg3VDVPNVY3THpNK3Bia013aHNaVU9WZjVHOUx6NE14UkJaZUtCSFNYL1NnaWV5K2JlMmc2UjJqbkJtQzN2ZlgvM2Z1WHNtQWhVNUtIeUVRamgxcU82VG15L0JXUUUzb3VFSjdDTmJ1WS9FTC80YnRjbjhTbElaakpSWWh6VklYdElxbU5xUi9TaXAvdjMyUytoeTc0OVBEZlRaRXFDcVl2OXN1bUQ1eWJqczBJMnpkNlRNVnBNaWVMK0FmSDRIQ09XNGQwZ3FDYUhlRC9PRmJIN1FZalhxaWRDUk1ONXFSeWhlM2FtdU1kWk90aVR1K3NwZXdaMDlCTStERjQzQzFpakV4NFlVaDQrYysxY3Y3R25ERWwwYjg0ODlOL2VIOXp6emI3YzAza3ZNZTc1bkdCcmlYK1RmeGFvWVpqYk5xb1VuOG9uUEo4ZWpWT1Q1eVVkUnR5RHVYTDc3c2VrSTJtQzdCSHY5Y2VGZTlWalh6UjNRUmZXSmR5bnB5cVhvRXVxcE1nR3YrZW9xYVJ6NnZIY0pCVUN2T2ZndU1LbjUvSVRjNGNzNVlJbVB6djNTVmJydlhKdTNheDN4Vi9yUjUrczlkaXpaVzQra2Jjb3Z6ZXlyMkRiWkkyV3lESlhqL2FNZG5PUjZ2N1pKdlozdmxXZDcyWitLZGx4eGZrRVBnN3o0OUJFTG11blkvOEZ1dUhrbzcrb1hxTlg4ZkxSeFg1WGx3Y0VGUGJCc0sxaU9tOWZzQ2J6U3Z2ckkxdkY1ZS9ocFhvOTNOK3ZpdXVCQnpSdzg3Vk01alRvN1U5Z2puRCtHbzl6bkxCc29RTzJVZm1COTYxQWtQQzYzcmoyQy9qTWJQMHdIZjRhdTVTaFN1L2ZmK2ZBa0s3Mzl6czh2d2xid09NMWNHL2Q1K2VsT1J3Y0wxM3dXZ253bk9rUG9kcW1xWjBEbXNnaDVGdkVjZjU4YW9hR3FOcHJpbnM3eVlUM2xQRmtJazh5bHNGSDY3L1JYcDlkWitmWUk4N3M2NkczSHBIOFJ3eXNSNVZyN042NGZPOXliMVhyQkhJSDJBNHFSdXBZMG9VaXdXZkE1cFg3TjNBL1doL3VnWTNYMFV0b2JpYVNPVDlSRHI1QXhoL0haQWc2UW1tY3l2d2xzSy9Ld1JNaEUzMm9maFljaTlGWUxvdkRzTTliMk1mNzVnR3BadXIxWS9ENW5mSWMyRGlXdE1aMlR1dktPbmxmQ2dmUFJGQ3pQN3dFK3lvbk9KY1h5VHo0REJTZEVLanhIazFrMFZYTkF4MERlZFpiTFZBU3g1NDZYamhDQ0ZVdzFJWDFGRUkxc1cvQXVoelUyQ2FvWWxvSzl4N0pLOUJPSmd4bTFlL3BRUTduZ2Y4VSsrSW9STUtmTkY4czgrSUx5cHJha2xCVFE5NnpsQU8yRVk1RnhxQndEd3VpNFR3S2FRNWloWDEyMXpwZk5GV0pQTkZrK1liU0hLb2JRNjByejBnbEN1TG1DSzlwTDhyMlBoWUgxc3d4SExlRmpFM2dtL1k2VEVjWDU2bm1tT3A0dHZ6YlBDN29CWURvb1h2T24vTmVCTnBkYVJsOVFNdFFMZCtyV0phc25hNlV4MDRUdkU2S3Z5ZSsvWjExTGpxd0hrMGNmNFpRRWVpYnA3bzlsTVNaQ1B5VFRQZDZjaUlJem9LZTZTQXBqUkdKNlVYc0QrR1k4U3hwcjcxMGdIMWJkbTlYT2NSc1grSDNUL1pFZWpUMmNONzN5ZW5lOCtINWZNVG54L3NDK08zajJubElrVFhZdnlSN1NxQStYKzhweEFaaW56UGJiM0k5OXhiMll1dXR4OExvWlZPelBpbGorM1N6R05iOGx2a2NHWnRxMWIzZzlXMlBIc2VoYlhNMzF6NlVwVndnRGhVNkI5aXoxNURUT2ZsSlorMG55aDZQZ1dzTkZ5NVZRc0cyR09aVVl0Q3FjNWJmeWM0RmUzNmZJV29rMnVuMHRQYlRiRThyN0hzTjVyRWlwNTVnOEk0QWVSL3NCNENPTG5UWnBhVnJMR2h1WStGWmlwUlg0d0ZaRkR1aWdmY09nc1REODl5U1Z0aG1PcFpFMkpSVVdDKzAybzYyeURxdkJpKzFZMGgwbUlVd3BxaEVzcGRCTHN6RTlqYWw0M0RCWTBqUVBMMEZFczBRMjk1QU5mRTk0WDJ1MGQ2TUp2VCtKL0xGVlRzODdJdkpETCt6VjhmaVk2ODN3djVpNWpzM3QrbmtlYWx0SjducFpMWkFGbjhLK3F1V05yMTNHaTdITmZPVjMzcXJjK3dsQWVuTXFKbXJXWmZoY3JPdzQ3MDhNTGZod040R2J3cjdHMWhwdnc5ZXQ4RmJYUDdNbnF4KzF4dXV5ZHJZQzk4TDlhM2U2MnpJVGQ2ZDFYcnllTGhvUXdlMEt3amJLeE9RbTZlRlFidlFOTVU4dUlKMERHclhpd3dNYlhYM05waThST1FhV3MwZXh5MjBGZWtBMUdyUEtadGVzajk0WW5ENHd2MmMvTGIxV0lQdlJ1b1BKUjgxUG1pOVVlaFo1bTRzS0JkRXVnMjJYaVFubnZCOFFIWVllcmE4UXhOcDZRbmNzVGFYVzlvRGxLZXBhaDZRQ1BYUXkzRHExUGlYR1lMK202WThiVXJNOGltZk15MWZzUzdiWGVrK1F6TjAyMlovYnovUzFSK0RkUFg3V3pmMHhoUGV6WTR4ZC92Uy8xTXBlSXRXdjF0Y2IyOGwrZkZmdG1ZS1NNYUs5N2pYMUhQb2k4YXM2Sk9hT0NZWVZ4MlQrYnh2RmZPUzdVMVZ2MkYrVGRWdllDNVc1R2RKdktEU0x0dWFuQU5sT0gyUXUxcnNYZEdNa0swZkVIUVM4b0FUR0ZoODZIZDVZREI4TkpiVjl5ay9EYXlTeHZ5ZTZMbnpiRTN1SGZ2bFhuNFQ5ckRBNG1OL1BXeVJHeXprdmZQWTloQllmSVJzRGRabkFYTkJ1NC9Bajl1QklndXA3WVRCdzdrb0g1Q0ZmZUxyK3VscGdkUTRCZVEyMUgyMWhXTXozOGFrdVNNYzV6L01yVUNuZ0dPVERyWGdkWmpXNUdDdTZ1SzNPWmdBT3FMT3NkKzhwdkJhcmtkbjR3Y0lmb0ttcHpGMlgrY0pZdTJwVk9OK2NNK1Y5ZVRDNzRpNlpIVXRvTEV0ZHduRzVVdk9SYkVYWDNjdXFzOWZ1YzgwekFjVVdGb2V4Wng3V29OOW1MZUVleG8vWE4rSFhIM3NnZDFyWW9zQW1XMEFHMWZ6dkdaK2pLWkMxOHgxUFk0eFJiSDZ4QXJzRjZDenMzVUtDR3RrU1pXeEdHVzMvRlpyYjJ2ZVI3MjlsYXZ3UHQ5cTFuM0YvR3FiVTd4VFY2dk1FNUs4bkYvRVV4Ri9CdTkzSzllU1lsOGNrbHpqWS91NWhEeTlZSzRldllkV3ViTW03NlEyVjlab2JBbnU2Q2ZxWEpDZklXc1ZqKzNqL1BDdFhSNlg5NUFzemdzOTlYU0R6Mk81SGMrR2VsQ0VKc1g1OWpoT2NoSXpBWXhKaHBPUTRrRVhmTlhzZUUybG5jbC8vUm9xcmVuRzlrUXBZUVVoVDRUakIyU05kNXFxckR4UjV1amZFZVRTdXRSZlQ0dzQ2OHJCYy9KbjVnSEJDMzc3bVJvTFBvY3ZQSzcxTnJ3UFVzOGtyRVUvc3paU1VHbTFSL0cwd2Q3VzVONEE1ZHpUcGVidjFid2d5K2pPSndUZjZtY2RpSEhxaStQRmNQcHlJalVqaWpOTVR3dGZOSmR1Vnc1OWdzWU9BK3ZNRGNSY09ZRjJ3ai95YVFpRFdrV05wMld0bjdDejNUSmtWOVlkQjVPU24vejJhTysrdlRaWHR1TzNlLytlNXZxbG0yT3I5dm9IMzFHV3dkVjdST3FTREVQTUZBZHZQcmRLcWw3NTNHUTVqY3RtTVJlNXQ4OGkwMU1tK1A2L0I1OHVGYkJuZjJ1Yyt1eXFoZzd4WWk4YjR3SzJOWjR3WE1jVS80Yk5OZlhNKzRteXEzaCtpbkVIL0JIdnFVcjY4TGN2L3k0c3V4dzdxWFRkVDNDRC9SN2Z4ZUovQ3Y5ZHlHTkxGK3Z5dkJsM0pkS3BPZVVpaW1tUDNrd3V3OW5mNHNLdjdFUFRleWpWZ3doelZaWjdzYkdmd1o5dU1lTEsrZzUySC96RHZ3TXVmSmJqYjM0Z3l6ejVhU0Uzc0I0V01IZm1TZ01jNVJObG0zak8xOWFFNUJiSTNtWHVCNUdzQjExNTZZbWtwdWRRbjZ5NGp4SGN1Ums2d29Lc2sySlBRUDZzREp1NE1DZ2JWUDVaY0xuR2krZnM2Z1JiNjRsNnRwK0NJaEhlSjR2N2NpWHVTUTU5TmE3QXBqV3RnOHJ5ckplZko2dTEzT0RVcEFKbXU4ZHFjVnMveGZzby9qZkN0aXVrdGNBTXYwbHhkblVZNEx3R1FuQ3VLV0RMU2hodVlIVGNPM0JmckVaNHh2WVF6dzFpRHhJcDlGaGRhSEtDdXRDOTYwSk5xYS9IaEVGUDVyMjFIanRDWiswbDhUZGtqYk9hejk4UjgxdGs2SC9vUHp5SUFSN2xiWnIyRlVCdkU4VnNaTmRJc3pwV2NSNFFIRGwrUjRxdXpQaHhhZTdUZWNQbVJnbG4vZ0NqUDZYTXh3eXpzUFVTaGgrRW1sZnFDUnlkRStZQlVhYW9ySFpKTzdkWnR6R1pzMlIvdyt2UHUzL05WOEtZVGVwbmdVMXNJdXJlL2EzdVJhVzYzZDM1UHJVNktTTDNmbnlQNUp6cFdRaTJRVmY2OGQ0ZkF0N09FVHA3enpZUDJQN0JQRnBqUDFmbnNVL25wNTBWc2xIc2RUc1gxL0wzanEwdlhjQjhqYmpBMXVPQm9KemNDWS9ubTBCdys1MkRuMHA3MUIyQmJmZFRIbnlEOXIwRytkNXl4OVpVNDJyN294T3lQb0VWWjdaZmdlT0pIZTRYTUttQWdZUmFjSEZQdUIzN0J2alI2MWkvQlQ3d1NzRklEckY5S09CNGRhTS8zRUd2Z3JDQXZRYlpJZXR0MlRQMXdQdnp2aEdlTDJPUmZJL2srYVBhMC96eXNoc3RsVTY1cmpUKzJSaHI3OWloVHVPMXhmRHlvQVlKTldMNkhOSEwrWFB4R3NXbWR2a2ZnYVZqV3g5ajJ6K3dvTGR5bjkydllONWlQNnZyVm52c1Y1ZmU0YW4xL0dheDB6M2JtamkydVF2dTVzc2ZZNXkwMTVkNk82MWtkZWdOcllsazhiWUdIZTRrWCtXSzJlOVdubUF5REIrMjEwZC9QY2JISFpEOUlQK1FZVE1obmw4R3RnNU02SnFxeHlnaDlpd0FmQ2pKQjVBZUwybnBXdmV3ZkEzcUZVVk1VY3Y2VklaaG9tdVErdHJnQnd5NnN1aXE4WTZ3TURBc0kyWEU3Y3Fzdy8vaGVwamx6d1Y3bXlkcWk1bG9oSjU2ZnJBbi9NTGkvc0xpL3NMaS9zTGkvc0xpL3NMaS9zTGkvc0xpL3NMaS9zTGkvc0xpL3NMaS9zTGkvc0xpL3NMaS9zTGlmc2F2dnNheU90eW5zYXlWV0lOSGM0dGJnRzk0K3MvQkpZVHUvaEQ5VHdjanVIaVJXZkZsa012NVhnYnJIQlNBejlOZDUwbDRKT3JId0g3Qm0rZmozMGNNVU10ZWhneXluVWpvcE1YazNhQklORUNOaXB1UjRJVmhvSmo2ZllJODh0MGpnQUY3cHZ1a2VDRjJGcmI0TzE4WUhXRUM5a0R5OStLcnlwS0E4WEtpS3pybWU2QmtMMGxGeGRoWlRNZENaeGRZZktHcC9qSGhHcnhYRzJqRTQwSENINUY2UzR3SHNrby9RNGluaHRqaHZDWEV1L3I4d1dieG1OQXZ1VFhzK1QzVFpFajcreTRHNEVzL01jTTgwV2ZpWjlyN09jRWRtN015dXZNY3hVQ1YzVmV3VkVLdkwyK2NhWStCUzBnaHVBQWE5MFE1OWxiS2VHSTZsOWtOS09GK29RblBMM08yWXVSWFF4Y2JvTm1JSk15dmlIeCtGZVYvRmVWL0ZlVi9GZVgvdHhibGlhMk1wNzVxTGd2RkZHekxpS3pCRlZrbjI5cy9Wd0FFYWZ0VDBNTjJTeGw2NHFoNU1mN0JHaUUyNHZhOG1ucU9BUUJXSUErbGZobElLQkI2Ly9DWUpXcFZmR3lQTmNRUTRzR3NLSlFUbUFLZ0RHU3NJQkErSUR1SS9laHBZZWJFcHJ5ZlVuRG53d0pJTWVrMTIybjlZT05hb3cyamlrY0V0TGFiZzBRQkt3cWRqNzQ0UEZRVTZ3c0pKWTBmbmo0UEpFZXF1VU9reURiMmhQUFdFVmVQaTdXMEtQMGVNVUxWMmR2UEoxd3pjbGJzaXh3OU5WN09KM0xvOStVZGFkWW9GdGlZbjBzYUUraTlFK0JJSk85ZEswaUpIWUd4REVINkZ4cjFZSzVBMElJbVR3c1RCOUJkZVVJS1AwODdTZ0MxUTVZaXNMMjVndnlNQkVoOTBoenBxK2NRM3c4a1RQdlluNVRCam5xSnNzNFN3QmIzNkYxV0pxUUdrNXB4N25LTFdXSUNJZTVQTkNlc0N1T2ZlaUtRblZZRnJ6ZStqMUdZUTM3U0FYdEovSjN3NktrZ29YU1lUd3JYaVVydkt5ZlBlOXdVSlhxaXVVUFp2YzRXeEU4OUxRS3d3NmVGYXhNU05TZ0dRV0dYZ2dKcW1peXVTYWpMN3pyQVBwRG8yUEVFV1U3ejhSQVVEdGxCT0RmMUdGRjVEUVlRemI1akFJWStKZHVsMzRPc20zVitTQmpZdEdqZm9DR3pzUjI1VGNoZEpka20wcU9FM09yZlJTeFgxYURaaEZUT3M1U0RZd1dQcjNGcjAwYU9KWVZJTUFrNWNvSzJTRFRUekxjdjJBbTZ6M3h6ck5tQ1NURXpLVnEzSXFubVdzRUJ4NmVJTkprUkVsUmFWQ21BejhpYytXblN4VUx6RDljNWVBOGJzQjRDNks2UFh6aVdzUUovdGlmRlFUODQrc21lN1RFUVp6Z1RHYVNoa0tqSE0xNFoxaVRHc2MyWUlNdlkrdGsrcWF5b3owbWwwK0R2WXNQUGpuNVdBSFNUOFpzblNuWFNPa3VJWlJMWmp4c0RSWmx2U1ZiNU9sTm1PZWxqYnpRMkozaS80N2VVbkROMnNJK2daTTFXMDluc1JNQktpYm1xbWpNVXNKUVhjeU81T3k4Qnlvd05zdldZQVUrOFpGWlprTGhLM0o5SFg5Q1EvU0NKaTJPZExick9yOVVudDc5cEtzLzdOSlp3UUpLUVB3YU1XSnFDTlVmVGx4T1Faa1l2YWMwOFN3UHJESHNtc3M3SklPSERRQjF0a0QzYzZQelR4cnIwOXU4bTd4SGJ0OTEvaUdmNjk5NGJ4UFJ6ZTNjZXZJNDZiNVB4K3UyeDN4UFArMGJza2ZqLzBwYnN0SGdzSzZTU25BMlZMVko3QzVCYVZZTVVtU05qQ25MTVJ1Z2tGUVN0bVk5TjFxOVBHam81Y3M0TzVDMGNtRHZVQjFmTjFRRFdKSDhNU0x3S1Jib2lvVDdDKzFWTnNRVEg5bFh2cExacDl1NSs1bHkrc05CV0FzaU9LZ3U0elFDd2xZVU1tOWtlaGZNRWZ1dWNLZ2doR0lDbFpueHU3WFZ1SS94VTNtYit4OXJjT3dsdG5JRllDT1NzTG9OSW5rSERLQVBDMXI3VDRXSTRJVFpyR0lIMEs3TmRwR2xHalpkTnlHZXZ3Q2FYWWVVNjRjTzVHdThEaS91bXZhNmthcnRXQUtXTW0rd0RrR05lVjRGTGlXVHZPVzY1bG12QktGTjYzaUlBMGhOR29jZUt1QVQ0KzNpOVl6OTNRcVRuQXd1QWNweGorUVNNMG90ZnpjbFZzKytFN3huMDNUbFgxNkpnb1QzMmxlb0FJSVZ6dmhMU2FDTzJPVU1aeE9iTWlMaW5temxGOGwrdjJmZGt6NmQ3ZlVhSVhMQmpSUkRsNk9pcjhXTVE3MzBid1ZXQ0djckFpbkJnYitXQnVRMnNsUDgrV01uMC85VFhqY1pmUTM1aW1YdFBmTnpZL2NnWHhUYllYNjl5bjBMbFk4L3FwUE5tZmtYMWZxRG9NWUl4THZrVjErOHVvZk1GNW1LeHZnTHY1MVh2dTVNMjc2WW5mQWs1OTcxbUE1dElwanEwdWJNYVFNSGxBRk1jUStTa0VhSFdIMjNuQUNobTgveUZIMDcxa1V2OERNNFFWalVnQjUzM2lMOFVlNnB6d0hiT0VjTFlUeGRyTzk2ZDhieXlMZ1M4OEtic0RyYTVJM010WGYxdWNYemZWUGp0UjFycFkxU1NjanlZUzFRYUYyeC82QWlaNEV5V1c5UEZJWW0zSmhDWGtIMkQxQml4amFnRERoTnlHc2hsR25oZmVTV0VKK0EvYkdsRHc4NGhBa0NFcEtCWXE2dXovNzBjT0RWNmZhbWFiN2NOTjNFbHVHVDFKZk5SQmJtNUZBQnZsM2FpRHJXZzIxN2gzR1JQM3lOYlh4UEpWb25tRjJlaytGOEFXbFdJTXExSnM4aUk4d1N1V0dmWUVYdU85OFFNWExweGJKM0RjeU9yOFVTeVh1Y24wUFZFYWdFTWFCbUJMN3NpT1habDk3Q3BxckVZeEdPQUJ3VWlwMEV5MndlV1JFSDRmT0phNWc3MWg5KzB2cEVHRldCNFh6U09mbEpMeW5YekxtZnN1RW51ZXdVSjFLL2p6SzRRa3JISE5yZUpEellMdG0zV1REVXdxNVhQZkRQV2VGNjRsaEZXTndWbHVjODlza2NYQ2pMWjR6a0lEUmNnMFJsL3cvWW9JSG4waS9ZNk93MTcvQmJtNUd2djlEZXd1eGxBWml5Y1ExOXM2WnNyWU90Q0pKaXZucXBjaWdRc3BLYVdDU2p4dm1qRTBLUU90V1VGQkQ4Y2NzMDJjWDA2bWc3YjJjb01qTWNkOGx6Z3RwQVhyQUdXTnM0VjVQaVBsdnRZb2U0ZTM0aW1YZnVUWkIzUGlnMmUxWFBvMVQ4TW82ZnpjUEswbUZoT2xuK204cnB4MEQxaFh5Z05MT2tBZFlCU0RTSWpRWURhVTBhVUViWHhqNGJwMzk4L3lzVnhDajdTZVpRKzhXU3RzakU4TFFJaDVseTF3d2RkT2F3RmUvZmxGRmxvTzYrTFA5Ym1qamFUN2xBazdSM2JXTHFxZVhuckJuTzZ2bitVMTNmOHIySDNkUGxla2JkcGxrczJ0NTRhWHhEQkhyU3FIVXh2ajgxOEsyZUMvZng0NTlxakdHclRoUmllTmtiaU1ZNjlSSWs4MVh5Yy8ralQ0N3MvbXpPdUlzYjZ6N0l6elVnaTRYay9UL0RZbDBOZkhJbWVxSzltaVNtNDlxaFZuVzJHOXdJeE9QcUpNVUUyMmxKaHlGdC9XVEFQUk56TFhCV3ZTWWxRSGplTGt5YkRMWTNEdHg0aG43azhGa3BxREdUZHU1YTA5V3h6L3g2OW5ENFBkcTFyQUMvVjY5NWFyOTFQNUtTdi9SUldFeG9rTUZlS2V3THY5K1dqdjRiNk5NVEtGS3NEbUpHN0JIVFVmdW1wc25IczRTYXpZL1FhYnhQNStYdjNKWFJWNWZLVyt6S2tqdFdWSVBaN20vak43M25OL0k2LzlMNHozK2x6OTU3NVRGdVdnL1pGOHdTWURzaGpGeHVaSHBHK3NockF5MXF6d3RCUHc2d1c0R0dmM1JwdnRmNzVXZXZlZjc3YmUxbXQ3eEhNbGZiTi9QbUZrdDlDbW9NdmdTMEQwUkEwTTlNbU12eU9BSGQyMTlaUUg3ZnJQeGpuMWVKNy83UjQ4SHlIM0NlNXZ2ZHEwVWpxZzk2MWFZOGFRdS9haEZ0L2JrcXZ1OERQQTQxaWVlN3BrbU5uOXV6K1NuVUlSdFNFai9NU1UzeEErSmpoNkp4aXN5ZjJaeXhFc0ltMkFRMWgvcG9JcE9LWTFSSGkzYjJhU2pOaFN5UEY4N2s1VVlteVF0RGNPU3pVRDhPUEdULytOdXQxSm1ZM3o4bmdlL1B3WGtRd0YxTmtqVkpranc5YUwzNmM5eXpNT1dUVHVhWXFCMDBGVEgzcUpjcXU3TXRpM3kwOCtzSnNZWnE2VG56dFVleUllaHc4OUMrYWtOSlNmTlREL2JoZGZtU00xdy9raHduMjFVOHlvdVNpLzM4bDRuaDMvQmErMnNGN0ZCQUlETEo2UFBaMXNRL0xtdmJ4WEN6VUphR0dERGhmM3U4K0xhWjBENnJBalFINUJSQnhpUG9Lci9zaUFTMnlWN1FXUndqaWdKUzFQenJpK2UySWV1ampHQ1lUeXNYWDNpMGNTNUorRmxmU2xHQ25BVEhRTnFzblhwUEY1MlRWeEU3bnVLK2F1amUyWlRuK0ZNWU1HbGxoUGt2dzdoaXBxL1VsTmNmMnpYcTFkVUY1N3dsRzI1enRDQjlEOGhrVWN5S0VSeENpSlUzTHhUbGVYVyt6Sk42YjF0YmUyVDVSOHp0Q0dGeVQ1NEU2T09ETHZ5WmZrT1dXVzQ3aEJ6dU8xdE5KWHB1dFU3YW1hUzZjWUdpbEdGbkdoWkpBNXowVGRjMlFlRDNYRUk0MG5IKzM4U085MzFsaUpzaldLVEY4VEhPcGlLeTVnZ0E4WUFWdTgvdjE1QTRGSXVOQkpNdGFMNHc5bFN1SXdCSXlJNUliSmdMbEU5WGNlV2FkaUdaYlVZVHM5NFFzdGZaM0xYRXFUZXNvbno4MzcxcmpiN1U1ajVZNW5XYTR1ZHdYZmVoSE5pSkwvblErdnFsTlBQcHJlZU5ZclhFeTliVjFVVCs1cXBLUlRSWFdPK3V6aVIxYjM3bVdtVktzUGR1Yk5vNk5ZcTBmeHdFVHpjNHdyb0NYU1FjWkdRY1IzS2Q0WSt3LzdGeHJKQTI2OEV5d3R6TWhaWnJicmNsZm01ZGY5dU9YL2ZobFB4cmJqL1J4RHZheE9EZUtDclc1VDlSSTY1NFRueGZtOUNRWENJQzhPRmxQdVYvVXpXS1BIZFM3ZW50OXVob2ZweXRsWkV5ZXZxUmU1eGZXZTAxZCtwckV1eUdKWEZ2U3NCdGJQa0VXaW5FOERwZ0VsUS85L25DQkNHRnpXdmh1VmV3VHllclRmVDBPa2hqeUtuVTRZL3plb2YrbkhQOFZzRWJZNXBrMU9Ncm04eGhFeHkzcEkwak05S3YzTjdOdzdpdUJvRUpNWUdJZkZzZE9nOGxNNmcwNFNaN09aanRHdkRWUGxHS2NTWHRkNEJ5OEwrRHpTc2NnelhKeCtGeVFKOHdKUStRUXJRMjh2NFdhQ25hK2JuODdJVkVQa1RvN0FMRlBGdXRLTVhrT0ErOEJUSWprZ0VCMExLYTlQalcrdTcxYWVJbFpoeE9yRmE5b2ozZk9NSjJwbnloU0hWSEdGL1JOTkpoL2N1UllveCtCL2RLY29ETlJscTVvbmxpZUo4Z0pPZW01WkJZL3NUclVpdUVXaW1Removdjc5TkFSOWpGU3pGT3BGOCtTSkUxRm9XdWQrY2N4YkdNaHRkQlBSaHZYUm0zamJKa2RSMnBCR1RZcTYyUHdPZHB2WEJObk44Y0xHVHlhS1Z6TCsrd0ZsaW5UT2s1SjZJV1EvUnM4RU8zbkJKb2hZSEJTd0ZRc2tUMjZvTFZadDMreHVVUHpzZWpvcWVkalVDRmNSZTRWSGYyRUQ0Tlh5aE13NFRtM3hpZG9QbFlrTHdza3I5aWZKdk5QRGw3YllYTU1HQ3RqZ3F6UkVkc2J4OUozK0IwVWNBUXNKcmdFWGZua0NmRWhZSG5YQnY0TjJVZEdPTGFJU0c4M3diYlYyS1JDclEzSSsvWkJOUUZRbTV3SmtNL05SSE9KOTFaZlFMelhhejNuaHZmT1VSUkd1K0lWS00wMVRZVjF6OWYxQ3FBa1ByZzJuc1BqcHJqeGhxU21yWHdsUW1qZWNsNFZSREJ5dkwycTRQK3pQditjL0F6NjR6UE9oNXliWlNKdHZiVEQxdDdldnhLRHFScVB2UGU0dDNDWUhlOEhlTisvQk5pdlZXdlc3cGZXMGpNNytST0NpVHFRTFhxSjMyTC9pdkVlZEVCcHVTL3pZYTJFRUF2Q2I3UDFYNEg3b3I4N2dJaUpyVXVhQ3R3eVA3dGZOY0R4WHVINGxyTkxPMnc3eGJrcXUvMGdlVVNhOWdVWTl3YUVaOVZ4WWlPLzVsb29xQVVCK1pWWVlOR2Z6R0krL1ZJaXBTM0VHK0JiOW9lN2l2cmFJY04wcXFlYVhIQzlIOXFLTzZIN1VucSt1Y240SHJKOXJTUWFTSDNyc25pbDROeUkydEkxc2l5TDQ0SWdJTlFpbktURHVUaHVGQURiVzZpbDVzVFZmbVVzMkN2a2hiNkUwRHdLTEdtRmZhQ3hFSWIrMnJBYVlRenYxbU4xM2t1TWUwS2xlWDIyZ0lNcjF4ZXB1RVI5anVma1d0S2xqbVN4VFg3SEtRaEJ0My9tb2xEZ285NnhuSk9za0NOY0ZnWEM2dm9FUUtRVFlyWHI5YWZ0Tk5YQU5tUUpSTXlBUlNlWWdHc1IwWlpreHRYOVpXMEppc3ZjY0sxenNlT2lTSFV4RnlWMFVsYzRIeDFyek9aVEdvQzRnSExRVk5oUHdrRHRwSFhQN3JmSjNVQS9PdCtBeFAwenVVWThWb1NYNzg4NWR6MU84ZWZPVGZucXB2VmoySzVtM0pnZ2xPMmJEekZaalhHTTE1d0tORWYvaFRuYlQ0ZzdmNnJlL21XaUZWOGcrdHhNOUtLQitQUGZVTFNoelR0cFZBZHBSVGhkSFBkcGF5TDRjZG5maVMrQW1Vak0xYUJMK1RaVThyZXpIZ0hQbVNkcUlDQ1JpNmdyWEcwL2ZhczhJUkdOYkRwR2xmdzFiWW55Vzk0bnFjT1o3MS8rVGt2Q3l3MXRhL05jUjZPNlZwMXdjUE9hVnEyUWNMMmc4SmVUS01zbGNkUDN6NHFWMzhGM0ZRVUhpc0lKU0FXZXFwMmZrdG9BRWVwVUFFZERlNU9KVDh3d2w1VllvQUpQSGNYQmprMVoxNVNjeTNkUUliVFd1Qzc4aUhSNytxY0lUanphcndvOTNmaCt4Z3luZjBPU1h4YVBBS3hoNGllZFBSV1p5bkN4d0wxalNVY2l5dkJVdXplWkJPOWRFbFVJQkJBcEl2NG8yRU45TjdjZ3I3SXN6d0VtVFBTMDBIcHhrb21aTVh5NVNranhCK0RqbTFCWEt3aG5RRDYxbEQ4a0FsZWtQN093WHhMYnpYaEpsTWhUYS9FQjdmT3BMZTFZQWQvOVo4eVhEQWRQbnIyM2NQdm1Ic2ZtSUtCUHhxQWtqbFFTSmlrSWtUbVdubk1qdGhZZ0lldVBpSW9BTjh4QlU4MjkzemVrbk1mMHFVN3dvcHk3dW1qaWFMbjRRbCttRXpFaWN5UHJqWW4vTE9HWWgwSS9aUzVXc25hcUJJZXVzY2o1T2ljNVcyVGp0UWhZMWtWZ3l6WDlnK1Nma1hUS1BjVmRlWXVpbDRObllmc012SmdIVkJ3akVuZG1nb0ZlZjdVWVRuSDhyZlBzM2g2S1pvdGhNRWdlakQyYzkwVWEzSHMrNG9meGRGOG9pRmhYellkZ0c2Z0x3Ri9RUFNYdms4MXgvRmVDZVRQR0VYMXdoRGIyb3FyWHFVM1BVNHZlcDdKL0ZQckNKM0pWTmJuQmtxOFlrWHllWThVSHdra3NwNTRRcEk3RjcvSDhkRko1aTFUZ1QwNEFHNmRDWHAxdytqQis0dnhjckcvb1N1QXF1R1I3V25IZmF6Q1BaMzM5aVBybWt2QVdRNzdwaEt6UkZpWHg4bG9Na0hEenludkhYa0hQQ0k3Sk5OVjhnbmtDZFZBVWVuMFRSRis5Wkl4dFp1aGhteUlPUzcwMlZHeHZWNThUZ0x5cDZLb213U1QwQytKRUdZY1c1TkR3R0thQXFaakk2OEJTc08zbGtHV3V5RDdYYUcrTzJmMXIvZEdHOG1TUy90dXltRXRERWJyY3BqTnhRV0xiQVVNZlFWMGZSTzFhMnZUcFM5cEVLS3pJTlZlSDd5djFpaktCbHBqYmxNVmFubmZ2TWZkSCtiTk9MWjlIeTdqMmNVOVVUVzRoNHgzTys5R0wvdE9PK203WVhzMzh0WW50dGVwWTV3dWFuQlpteGxkUjl5N01RMkJ4MzJyelFsMGRycUUxRUVpaTRrdFI3VGx6Y2FZdng5SzBIV3Z3M2NoWWxueFUxM3BhRk1XTUdMY0pZQnBTS1o2cnl0NVh6L0VnR1IyOVNhZVdpN3lpWjcrYVAvRzZMaGVGRGNXTVFuOXdWY043MUN2OU50a2MzNmJQbXl0eHNNQksrYkpZV016OThUYnRsTVdSSnFzdld6TU5hc1FrQi9rZzkxWjV6STBHeG9OWUcrOU5WYUpMak9QN1ZQVWJtSXUxQXR4VmZBRS9LNXJ0V2NwcFlPM2orV1A3VTMyZnRUeUVmSGdYbDZHT2puNS8xVWJjK1RRbmZEZmd1d1pDdU1VeGlqTXBjMEU3UXVkRWFxL2dqektNSDhFUUxxcDUxaDF5RGNDT28wVFplaFdZaHNZOWIzaWZzZmhUVzd6SG1CM1hMWEw4QUE4ODFGRUpENU8wOUVSWkt2eVc4VUp6amczOXZrMzR0T0FjVFhGWHJpVnhEVGtzNi8xUmRiUUw3QkZYVjkrNlUwTmt4Mlg4RnBRTGQrZUo1bXFhS0p4cm8zalc4eGZqak9jRysxU2RDOFN5VnVYNkx1U0c0eFUrdDY4RzMxSGYzUHZkcjhGTDEySHU3L0J0OXE3N0tHZ2ZQZkJxWTUrcVVDZGwySlFNaXp6QmNWVDY5RlVjZ3czeUVuZTVTWXBDeTZ5R3pmdEN4a09aT0ZhOEE2Mk1MK0VKbGsrdUN2eVY3WEJXUkY4SmNreGpJWXdkWVkvSFkwZDRsYUNXdmg1MDVWZThadWpmMDBDSU9RZmJJeUlLWDhPekJqalVPcnhlODcxUWlISDgyWllqYXB2VkxFb2FDZGoyNGMvMUdBbks0Uy9EWXZhcENKeVo0KzViNGdtblZJdW55SFdTelRzLzUwOHBpdVlmdlVSaStnVTFuSmFzUnozVDNJZ2RpL1IwczM1a0hQczA1aDVzUHFleFhWOGp1Nlg5VUl6UVQ0SzRoT2t0Y216U3ZLcWZtRXRreFVMT1EwOXlPblUxdE1ZNEFJSm5xNitsLzRrOXlpMWlHdW9QVXM2TFdzSGlaajNMN0x3RkR2NjNMKys5cXVsWGV0d2o0eFJ3UnppTzExY0RHL3VWaGxURWh1Z2k4RnRjQXJVRHZuQldOM2xwMUtPRzE0ZUdyUE0rcndQT0ZubU9wOEFWa2EyekUzQnFUTGo0M2VoMjNzY3pYbWtnd053U0s5RWtMdnhzMzBaMXphMFo1alh6ZVI3cVdMZ1AvVDF1Y2EwbmVQTTkyVWNxdmlmdnVNQTk5ZkMzZ2Fxa1NEQzVuOEJnd25xZXFwMkx6OFc5NXZ3bXVhN1RaRFl1WXVoSWppdkw5UTBQRHVESFpjN0FkbkFHbWttRVI0NXhvVDNXazZGOVNHTXFjQm92R1g3UnRTUWUyY09mMHRQSitLbG5WYmlqZXpvNkN1ZFllbFpUTDJwMEZUaXZ3M3pQeXJoZ2RwcEthbXNWMk9RU3p3bnAyWUN4anJDLzhOQzNiTVRWVXVDRG1UYldUK21WN3FlMFgyVThpYmVjQy9uKzhiT1k2bVViN05HZCtBWDRiczJNSnltUGExM0x1ZmNzUk52dnBzLzVhM3hJbE0yZGxuNWtMNThEMlR1eWRNaUZGM2crSG5QTDE5VkxTWjE0RzNSbGtlaXBBYzRKc0ZGenFpTlp2QWR6Qm5FU20vY210Z0hZdndQZXBUeG0vRUovWm5UMG9DZmxpL2NOMElYNUUvWWp3dEd5OUlTcXZvZlBuOXUxUnZ4c2JlNVFiUzc3TStkdWlCKzl0Ulc2WjJWeFo3YkdDcHhwMEtmbHMxaGZ3R3VMOVgzT21tQXlTVDZoUWIybHBSL1hzTysvcFo5RE1HcnBsNSszTDRjKzVHS00yRjgzZVA4M09zeHQrQlkreFhWd2p4TXp4V09NL1UzRzRVSDF0eGdYK2dyd21ZTEpCU3FwNlRITU5PdnZtNDhiM0N2bDhxSjhXc2RBTU5OQnQ4QkJyZkxoWEFFdDJnUFR2L1BUNXZPcE9qOWMydHNFNEhkZjFtT05iMk5JT2ZWRUJEVkgyc2UrREFoV0ZiVEs4ZmdBWnp1Sk1XbWRqK0sxMURoeTBpOWZIL256ck01SFIxQjJUVERVVmM5VnA1VkMzMzErM2VqVXhENFUzck1SRDJiR254QzdqQ1JmTkdKdjl0aFhydWFUankrQmF1N0xQalBWRm95Q1MzYitTYmx1UDZqMWxXLzZjSmcvUTdBc29CMDhQSHh0ek5VVTgxNnQrNWY5Umd3T1ZibzliZkRydVo5bFl0L2syOWYwTGVQWXhXamRwNHhqcStDcXg1WndOYUJqUURrYThoNDFtWGVTODlZWHdoaVZZNEdhdlVZNjR2dURIcTFJanVkcWZIbnNlLy81dmJlZ2RkZzZiOTFaQVQrUmRTYjhidjFnNDZYeU1RRHR0RjRMZlpINm5OTmdrblBTMXZ5TzRNdGZObCtRWTJveGZuU2ZNZXZzVElzY2ZSRkQzekxIMndoL1QrcnhlVTdwaS9Ld3Z6aUI2dW9TUDY5dHdyNkw4bnkwK2VUYUk0SkI3YU9qMXplWmJoRFVnWnVzbmF0Y3hsZkdnanVuZ292MzgvNjYrZVNyeW9GaWNqOFQveWp6dmh4NkNZNjV6M0dSRndYSDF3VEh6YlI5c3JGZkF2ZjBxY20rcnV3OHRTUDZxU3g0d3BtbnZDWkhUUTFTVC9TYjcrME50RktwcjdPZEo1OGFoNmxyYjR1KzNRWCtYKzdGM2tOdm1UM2lzdmsxeVRsaC9TLzJZWnZoV01EZXc3MDI4UmRxWTRFdjR3akM1L3BrL3F0Rm4zTzVUcVdISHRUeHpUcnMxSU9jMFJmWXRrYmNFblg5YjdYMThaQmc5L2lkYTBueG9DdHZBb3NQdllpSDV3Qk9HZEF3NHZlT3JVdDFPdVZWNy9FaHIvcWpuSHU1NTFrWTFmUVJWZlk2LzZTbVJSVm45d085aTJ2dUZNZ0xEOVozNytNR1ExL29wd2FNRVBTUHFGRExKMWphSW5iNGNlNTRqUGVKUU9pa1NOR1BnQ20zeGlTblR1eFNpdXdSNy9WL1dqZWpFUTZIMW9WYTZJZ1FmSVF2bW52UFVsSnNsNG84S0N5bnd6aFFDL3dXd0IxUC9EVFM0L0U0cHRGalBNOVluMUxHUDVXWVMwK1FscTUxam45bXptZHhhUE42dzRUeExNMFk1cGJ3OTZlb1A4enc2bGM4OEdHSlMxQlFMaFU0cUl3Zmo5U2dmbFpiSitQSCthSVljM1FFTGo3YmlGRXR0OU9meWRHVjUvcmJjcG9WYW1ERkhNYWxXdXVhMWhqVThPaXBScDBtdEVnNUhqbXRiNFN1UVAwZ01rOEVaR3UxV3RXL2FnKy9hZysvYWcrL2FnKy9hZysvYWcrL2FnKy9hZzlmV251bzQ2ZS9remZ5a3NJN1VjMERLbkl0MlByU1ZXT0Jhamh0UWZlMHdFZXFxWjJrU2I3U3d6NGk1RnNZTHdPeFYzNENlb05mNkM5Ump0RFhUNnpUSGoyMmdKOWwyQkpuSWxQOFMvWWJpanNDT3gyaktpM05FbzgzN1huRk1VWDN5KzNWenEvbFIycS9yd0huZ1hYZWVvM3ljVzE2U0Q3Qmw5Wmk3VEgrMHBxY0d4NnphbzBpNEVBMklVZnpOYms1UFhZczRLZHRYVnVneHhWc0tJd0hqa2tKQjU3Rng0TXU3Sm14MXgvRkpZNk01bXVWNU5JeXptRjU2UW44M3JVSnR4R05yeGkvN0UyOER6aERsWHhXY3ozZVN5aTN4OWZVYXpKZHlDK3FXOEc0ZmRHNWZscWpHbnBRNlBQUmZyZGl2SnZYVVdnK3BTbGVtL2JCRVg1RU1sOHk3dk5pL3FNdXJtM0lPZCtBVzRuTDk1MmYwRmdPN0ZHTWVyclVHRmVzbUJka0dkMzVSSWJleGl6ZlpSa3JUeURjaWFpYmE5aGttZ0dxam4yNEgweHpBTjdWeTZhQnI0YmprODVoSUVqSFFJWCs3alRYcDEzaHVIOC8rQ3p2VXNONVdjY0RWVFhPaitvYUE0ckRMWDVXZFo1MjJ1SmxUVlRpc3hBZDNaS3VlTTk0bjZYeXpySDAyQ1ArRFBhcjk1NDQ0clRYOFVsVEFac2JPaUxFa3N6dkpoelgvVnN1TDRvWkR6WDFIQWY5Mng3VGF4MXhaQnNoMURRbVJHTjNnUGRFZGJSQjluQ2o4eEwwVzVmN3RYblFGWC92ODJYZDZxNi9KV01sMC96OStKdldOOUtBWVNYNm1SN3Y5ZWU4czg1N05vcCtFK01UZUkva2YzMGZiLzYvMy83N24vL3Z0N1diekgvN1A3LzVQNExkNzd2NWoyUGt6L00vL3V2aXp0ZjdINGZrdjZMTi8vWGp5RitGbThOdUhxMTNlM2VOdjAvZEpQN3RuNzhGN3Q3OTdmLzhOcGh3KzI2aW5Gd3pMeHhwcW5KeUxTalFIeUJKdng0ZTNFdDRHU1R4Y1NBNjUyNUN5RDIxM29qM1JlUG9tZm5ORzRTUWd5YmN0L25nUWpBbWgxNGlRWUs5Sk1CY0psYmRJOEU4REpJOTd5UW1CSk00R0NQWEx0eGozemtObHRwbHNIeDV5NUlqa2J6MGNBQWloRWRzVUhJeUdQTXlXT2NFdG9QMU5nVFNuclc1eCtmdHJxRUJBUllHRXZWallMOThLeExlM3Z3K1lvSlhiRkhMUyt3b0k2R1RGaE1XZzBtQjZKMGFSeEJXZXQwc3hzSjU2d2g3elJQTkM1cmxCRDcwZkdEVUpqVy9uYXB4UmhUdnEyZmVUNVJkMVJpd3lZa05mbUNkUTMrNVdUamszQnM0dDFXK0QxOFlIY0V3OVFyRWZkRFFrbStROUIzdWJ4TTQ4U0ZRelhRc2RIYUJ4UmZFdHJtRnV4NGR2VmdPZ1VRQkJLS0JiT05RQXU0azBKajJWaElZbTFMd1Q3YlJQQXFNSDEvanV1bUduWGQyOWZtRERYS3ZxZHVMSjBoanh3WlNrd05ib0lNa0t6RGV1ZWRyQW9QRzkxMDBUcmtnSlJESjRlQloyZWVOL05rYWtOR2Q1NERFUDcwK3U2OWdxWVJlWDk0NDB4NHpSRXRYTmZkT0lYSGlpWExzclpUeHhIUXVNeEFiNGNPU2tiOUhHb2puSDBmbTN5UW5aQUpIMkptVXZ5OFdFRW9iYUdWaFJRNTlOYTRnK1c1YW1KVGxXUzgvRHhHOGpnL29wZ0FPNUhzWFJ3aGp6K3F4NU0rV2lOT0M4eDE3NjB6Y2dRa05zZ1RBWFVkc1JraTAwaElSbjlBQm9XNldVRVNDdEowbklJQkYzZ3NsKzdzUzNvQmlJZ1VSVWVFSlVpUzVXMXkyRkFrN2lsQW94MDc5R3B6R3RaZkUzNkRZQllRRzVuMXk4aDVQbW5zc0tmRXVtNFhiTnppL1AvdzJTRHRyN0hCbWU0UXdPbm9XejN0SnpNMG5IVW9rSDBjQkVRTStJdFVVa0hVNitrSzhIbGkwTUFaTlFHYUtKcDNRVjFkN09oWUhHTlAxOE9CWjQyVU92TG9Ud05jNFVkVHV2bjJXVkF0c2NaY0NBVElpdkV6b296Z1Bjc0lzUlZkbS9MZ2tSRTduRFpzYlZ5Unk5NEpiZVVvU1l6cEpEQVB4SDRwejBYdVVlZ0tYSjRUNjhoRUg1eG1SaEJvRDBhMHZtcEZueFZ4UlVCazd4ZDc5YTc0U3dSSktEbWtUNE9mOUpJaXNlNUZjUzZJenRValRsSmVnNDNza2I0SytjZkl2bStOQUNMWkJWL3J4M2g4ZVhPdjU2QWlkdldlYkI5YzJKSmhIYTJ4L2RSNEhVMzdhV1NFYnhWNjNjM0V0ZjA4RER3NDdxVUJTSUNnbmQ4TGorU1lRWW9iT3dVK2xQZXFPS0drWUQ0VGF0eUNxbWdTcm1wUDYzYkUxMVFtL2Z1NWJQQkxYMS9yN1RnUEIvRUtEblRrbGdzVjVReUd5UjVCb0taR3Axb0poR3pUWE1STE9RaU5uNHlDdGlxQ3VkM3RlNHJEREhwRUZidFEzM0hwck15YWtnR0ZPYmttYTRWbEFBTVFhZmdFTWtJbU5BZWlvZzIzbDBZL2tBN0tEMkk4b1FJU1JBakVCbVZNMUlRMGxmTm5sNGp0VTJCNUFqOUp1UG1GRWhVQkNjUFRGaDQyTlYyUlNHajg4ZlI1QTRWakcwZTkva2JnK09WZVp5S1VJOUZTcDMwK1N5NFFZb2tEQ1dKeHp1amdzQW1rWFJPd0I0ZmN3UWxhTS9kd1kxbkgzZEh1ZFhyVzRZS0hwa2dMbG1hQWc5aDBabUNEbWZwWXdpUHBMYjgySndSNi9TMVljaGNBMGVmcW1LVktaRkd3aTVjUmZSUkt3R29LN3Iwem9WQlZDbWlSeldETDNhK3hFbHNSbkFvUVg2Zyt0QWlCdEtRa1ZIa2dDbERSKzQ1aEdVd0o1bWdzRUFtRmluZ1NOMTE3U0FjSkcxM3BpYTRnQ1RBcWtCMVQwU2V0MURsNS9WUUZ3bzZBVmUvVEtoRkZ3Y08vMzVhTy9OcjVrTHVLeEM5VDRRTW0xMmpZSHg3NW9BTWw5UnN6YUgxN2VvK2ZqT0RaZko1dzVJK0QwOG1jRFhwYk4zdUtnOWFBQVZGUFV5WUJPek45ZjRmbm00SDFydllKeGR1M3hUdXVQam1WUkdSRFF1N2hFb0drYlZKUHhYSzIzMlhuNEpZbmZ1K1JwMk1mYm91dWN4VVBDa1J4b3lncG4ySWNDSXVmTGNHR2ErcENSMnpvVE9RcXMwUThnL29VNVJ3UmZtQmd2MkFtMWpqaFo1ejN5YkxHbk9nZlBVamdjcC9qcFltMnZ5WHNFY3NGVmIyK1I1QlcyTWQreHpSbFBlSmZZbmMxbXdPLzJnL2k1VS81OHQzMkxuZ3VKcmZ0Tk5Nem5iRi9NTkRLeFJaYkFoZkhKeVRPbnc1UW0wK3hNbUdxRkxCUUcxcmtPNElEUEtYdVc4czBUbmhhelMzVmgyYk9VcHdKWktUK2NhbTlmUkNiNk5MQWdsNVY2aWNraGU3akhQb1JyMFhpeEJod3ptT1RFNE8rUnZBL3NFWmNUYzRkYzBIOGhJaFlrRml2TUwrSW5PYUllMHlKOTZQV0g5V1JZMkg1UDVITmcxWU5acmhPcGptMWd1M3g1NndaemVqKy93L3pqcFplUGRIalVGTzdIVzdmajJhdVgzN1ZVRHQ2aVZmWGM2dXR4b05JWWNGblR0RUxueEh2MGNobXE0N1pDamh5TEY4aStFQjZEVkU0Y1d5TjdXWkdnaVpBeUxCd0JqNzllQUptYXE3cmlEYlo5U0ZVa1AzM1pvTzRLKzVBeHN2WVhyUnVLYndROHM0ZTlxejljdktuY2R0QkNJSEQwZDdkL0Uva1FXSHdFQklHQ1E4Zmh0QWdFTTNiQlI5UVdudFU1QkdwNEtZS2hhb3ZZcjhNVDZwNFc3MzBnZWx1TUV1N3o5akxlbllFODljSklXUTNSTTdtVm5xNHF5TjZZQUc4dFVVZmkyT1l1ZU4wc2h0MlhpOWJkTE42aWx6OWFrc1JsZmc4VENYQkUvZWhGY2p6dmd5OStvWVR5c0wrZ0pCWVFFMWZvQTZsTVhaT0dhZlphMmNuenNKTFkvKzlnSjF1T1VYL0VBM0RHcmhkNWF2b2VOUkIwTzhNNElPdWNYQmVZQnBQTjc0TnVKeHpZVzNsZ1VuOC9YU3plK04zK2JmbThHNVQyYis3SG03M2p2ay9HNjdjSzRWTFNUR2pVaS9sOFFoUmhKcGhMUHpHNUtZNFRjbkxMc0VEQ3QyVmlJcjVRK0kwb2h3UjREd1U2UXRndm1CTGVwMDErOUgwOEc3MGE1bWhxYzN2Rk1qdTYwU1VFN21Nem1OcjhTQm56dW1JcUhYbk1qWlFaUC9vKzRVdzBJTCtwQTdsbVBwWFhYOUh6NllyQnhSL1Q2SlNkZjhhUDlDa25mVGQ3bllFeGU2SSsyU2djSktNMDZGYkVtTlJYWVNLekxkWlBPcHBXemJNclV2U2NKSHBqcGR6aEVTbTAvdkx2RXYwdHh4T1B5WXJwdk9oVkNOVTFhdUlhSGYxK0xET0MxZVlrWk9YandLL282NUN6WVNTblFOcFB5SVlCdU1QRTFGMHFidU5hcFA3aVY0aTVOVzNFOHF6NDRGbzg3MDAzaStIUE5HdVI4ZWpkejB0V2pnVWNnMzBJYUlwUWUvaWUxbjRXRndJUjlGV09qZFVkcERoSUd6YnNrbmo1cCtMaVJzSm9CVERIVE8zc1hHdFVCU1RKOW1GRE5hR0I1aXR5WnZSY1cwK1F4cDV3M2pyaWF1SFk4c25EOFh4S0dpUlprMnVlMjR3djdON3gvQ00rRUhrUFVJc3BDVHVWeDF4VHlQNkZmVmZIaWcrRHJ2ek5zV1lMUEVaQll0WUpXOU5jdFVIRlhPV2RZMlVDd1pkQTdaeEFZQU9hdDZIT3dibXErUkRnZ2l3SnorV0grYVRxY1g3WmE0cE94SXQrb29FTUZjYmZUem9jQTg2M0lDck01MUJmUDBJOWl0VHpOcDV3WG9HWXlIcFZ1TTVUNlgxUndhNk5Zei9laXdLQjFQbm9PZUtNRUwwUE1jNk9BZkd3dmFTQ053a1JoNmdoODZ0czFDNlFETHcyYnE1VENzUUVwYWIvSzJMWEs4RmFjK2NMSnA3cjZlTjdidGd3Vjk0ejJwSXBGNC9OOHRoT3ZrZERMRWFCN1lYZkVISFV1dmRJeGl3TVdjNEMrekJhMzB6ZHlTOGY0Yy9iK3pQeXdoWU4zS3lwQzNMQ2lXc0Z2SjlrN3lLM2daUndnTHc3MnZocEQ3TThjWVg0ZTZ2ODhjOFNYT1lDbHFNUEx6bExMZjM2MSt2akNlRW9ySXQzWkJ1aUorby8yUDVKQ0NPdUdqSHJCSDlFRGU5SEt3cDRob1picFBKUWw2TzFNZmk3S0ZZK29IVzdZbzBJeHErL0RSdVNhVWFlME5raFN6bFVOTXVlZ3Bha0oyTmVOZ3YxMWRlWmd2ZldtQUNyQldlQkxHWHBkdVd4SjQ0NEpPcnhqRmVHa0R0WDlCalZnNm1wYUxLMFJKT254WmpzSzhRdkljS0pqR0QwNEFsUzNDWVBOSnc2L3dGNVMyWHZpVlRBalFGc1gyZW5vY3JCSEtvVGJhL0tPNzRwNVJ5T04rMDgwNzkvV0tsRVArZi9OWnljTHQ4bnE4cmNEcEExV2RLbFB1OTFoL3kzZUN4dEpzUjJrT0FvSUQ0T05VVSsrcUt4OWhOek9wdWRpdm5GdWp3TldiOTlHVVNMY1Z5RHV2TFJ3N2FOMUU5Q1J4akZQbnoraE5mazNoTVJFVU1Bb1ZiamlETEJUaVAxeEplYXZlNnhmODYrUnhaZjI2aDV0YThKdzlOWGluTXFUeE1LdE5acXhQenFCWFVmcndGUGpTOUJsODhFZmdLMXMzZXRZWVd3U0k2L2JHbXY5Y3hHNFBnenE4Tkx2R2ZwT0I0NG9naHdSOWhlaDM3S0NDOHlYRW5kTzcxb3I3MGQyS3hYalFqalVkdEZzQk5uS2k3YU9iUVJvaGxldExxNkhSTlJsTjdIbFhadDZ5WHhQckM0Yjlwcjc0dkViWm8waHJhTCswaWNTODg3S1pLWnNPWlJnc1B4RWxPc1dPL2Y0RGM0L2hMTkVBRk9URmxUbklRKzVtZkZ2T1FDcWJPOTBadVJkd2ZIRmE1RjlpdmFoSDZxYXhUTnpqbE9vZjZ3UW1hblowd2swK3c1Ky9mdXpad2lJaXdwKy83RVJBTENvdWh6c1U3Q3NEbCtDcUpHVzJTMThuMkZTcEhCT3ppSzhZUjNiWE8zdDFQcDVhckd1Zm9hd2dzKzlxeE9PbTh2dHJQM1JGMHErQlI3WlBGUUUyL2lWOVRzQnhOa0dYaU1TMzdGOWJ1RE5jN200ZzJaK1V0cUNLdFd1Zi8vZ0pvVEpSVEw1L2xvMmt1bjFvclVpbnJCOW1meTlzTUpKOW5tanVUcm85QWJ4THpINnVZZi9INWs4RWJnVHA4cmZZd0cyS0xidVVUeTdtRDduYXk1YVZZUVB3Z3VyTkVtaTNOVmd1RnYzRmhJOFQxNFh4a1QwVy93SDF3aVNuUHlWR1dKN3BMOHQ4RnRqQ3NiUGt2aWlZQ0YybGFLSVg1RlRLdDE1U0lCU0x1OFE2MGdyL3hSSkJjaFF0dG1TZ1hQRDFtT2xXQkdjeUdrendpL0VLd2ozaE9aQUJJUlNPZ0dsMXdnOTJreHFjMXpGTWtxQUlzWlFxeGJ4aFVjdnFUWjltNkRHY0ZWKzJzVUQreE1mSFJQeEd5Tnkzc2tjLzdhakN2eVNGblRWY3NjRWp1dVNJakhDQWlwWFpGak1zWVBiVzRESDB6cHU2M1dURS80a24yc2RUTmZoVEFuZnJmRmhqNUNDTG53UlJQdlphR2Z2dkREVjNua0FzYmg1VHo4RzlqZGpGaHoxb0FrOUE1eEpXdnVIUXZuMEJlSGVmemVML1pvWkFJWGF6L05NU3FNbUxSVlhMK2NYZHJaeWx3OGRwQThFcG9kZjBtdUlHQ2lLY3QyKzlpVjJBckZWMmVmM2NVVHQ4Q0dpSU9sZGhoT2V3ZXRsemU1VStIckN5SGE3UzM4dFhud1NDOUhXVkJITUdNZkdxbU5TNEVJczQxL2RCbisvZjJqckkrdjZDTU5wLzVoUk5ZcUc4TmRDVk5XUzNJRWhDNkpheTkrQm90RGNSRGw5VDIvdk95R1lnVW1wMWt1dVVMMHJvZ2xxeU13YmhjclV1THliVjViTTFkYU40UzZIY3NOM1JNRGZJTitMcEpiZm9ONVRERHk0TzluZlVDRkhzMEo4VzhMWk9Qa09EemU2K0VDV2VjTHNvTU5zdkc1SCs4OTEzNGZVanN4NUNURnJGWU9hMllBNUJEbkdOdEIrSHhHYXNZdUlWRGpQbHMzckJQNnF5TmRIeFFKdGw5K2dwenlIbkhwc25FdHJVZ3Vtb2xuMGh4TDZBaFpQV0xOeUY2Uk5TNWNjMHhpd3BkcTRvdmN2c1VITXBkR2p3Vk5teEsvbEhJd0x6WHJEZnA5MS9mSmtYS0NraS9wQ1ZCeVlrK1V4RHV2WHlLcDJqckNETyszaVd2cjJDZkoxNXBhRk1jaWZYTU85bVVMeEVtVVhES0VlWjdLTVVvUTlPazVGZ0p4WTVMUGVGcE1CV24zR0IrYngrOCtsd3NqKzZKNVlqMUpqd2s2R3RlRE11S1BscjZMbkJHRzVMbUlnME5KWjY1SlJYVHdiZUlVKyswMGYzRm9FajllOVNuOGo2aDNsc1FBVzhic1JpRW5kaVdPUitZakVKTXlVWTlGb1VlRllHaTh4TVR4VmgyUi92YVdERXhlZVlEeEFiOEgrb3A5SUJFYk15RjJEckFwV2N4Q1JYTlY1ZVMzNnNGd0xsOUVLRnZDbExVbGxVV2tkNHoxWWdQSjUvQ3lPUTQ0M1J4emU4VWtjZkhWWjUzeDJEUzBRU1FyampYYTFJeHhXRm8vMEdOWlhoOVFMK25LRnk4dEVkQXNvUWRFQ0VNaWtEaituOWVQMEI5ZU5NV2NUTHV5Nk5yR0JyQzNhM1BwQ2liSFJQK3hYMDlzUEdCTDhGcmUvRVFzU040anZ5OWhaN0Vkc011WTJUL2V1aDNvZS9td3JyQzBrODN4STYzRTBzWlpuMHBMUVIvRGtsYSsydGw2NndJSkdCbWZMTGFaWFlZMGIyZW1nMGllVWR0SllzbTZmZ0o3dUJoYmZEaFBPZ2ROR2JhS0owZlRYdnAzenlONHRFK2MxRGxDTHVqTHBmbmxpWGhlalZKa0dkQjM3MWpuUzMydW5KSlAybWJzcjFlZmowOFNjajhmWlA3Tng2L1B5MEVxQjIvcGd2VzdMT3pKWmxzenQ0NkJJTlVRc043Si94SVN5c0krUWtoODJmN3QyT05TTGZrVGZWUFhkWncxNjQ5dU5jZVd3eThTMUMvZ3piKzZkdmZUV0RHQ3d5VHZZUi9QOFpvMGc2bk5LYTlqenB6TytNN0FNT1B2a3huRkJmVVVlOFozcHNac05ERk1vNHg1citEdEtNNlp6SDZxWjRtZWIyTE1BbjNLUGUyeTg1dWo2V1RXZWJkNTQyUENtZStzTnhaNFpOYmpBOEhYeUFka0E1ZkUzaE9NTFVyaUxQNWtHUC8vTVRrcU5XNDlkMHg4VEtHbW05bHltQS93SGVlbGVXd3pJTGlPaWJFYUxvYVg0ZVc5SmsvQzhPSTNkcis0QmlFZXVmWExCMTlNK0gvbGIzRERmMXNQUWRZdi9EQVBjQlZMVkFpaUYrekVUL1N2KzhKKzZ5c285cE00bVRjWHBLam9tNUducmhDZnpNUk1YUXRKQlo2THZXc0ZLWDJ1SEJkTThZa0VLMXdVMnluazRJVE93VXNBb3d6NGJJL2hEcUMyMnprQXJtd2ltN1BWaXRYZ1daOE9yZStkVnpXaURrV2hhenorT3cvaUI4UkREMFFrVDVERkg0T01KQjF0a1hWZWFhcVNFSHcvcVhFWG5vL2lGWEJjazNObUZQc0s1djB4d1NmMWphT1hmaDd6WFB1T1A1RlB2Zko3R2FFcXhTcm0rUWpIQnFKbGlObXllQjlFN3dETGNjcnlBdmZXRFBNM3VuN29xc3JsamZvZGpFL2hiZktTNk5GTDZidWNSSHQxeDBjcisxYlh1VG1LeWJ3RU5yNHZIZkpPZ0JIb1p6aVZ1L2FjNGUvMFZOazQ5bkJEY1hoTFQ1UWxpSE1ucTRVZU9Rdk5Da00vRGFuZlh1N0JlWnY0ZFdPTTl5UWNWNnc4a2ZUc1VETGhDL3Rza0R6Q0ZMT1k0V1ZkdmdmSSsyNjEvdms1OStrNkt6UjVDVDhtTDJ0ZElPZlZVMy94dlg5YWxONEJ5Yjl1OWR2M2RwMWZ4OWNvNVY0ek8yZ1BpNThmYXUzVmcvbEE3bmtGOThnd2tEQlczVjVINi9ycndqWFdlaW8vZisvS3hmZFVFQjJzbnpNRmtuYUlYK21jaVVnZnk1Z0p3bC9oRHdqZWgvRFZtYXYzd2g3NUlPZEY2dFFNbTVMbjhacS8yM1cyQnNuN2hSd2VpTVJNYjc3dk9vbDJzMzVlT2g4UDdEZTJsVE15ZHRselhNK0RqS2p6SGhjZHF5ZmM3VjNxUkRUK1d4bUNlU0IxZmVKLzNPN0JkOFVaQ2Q4UnlWbUdSYnlQTHp3ejIvOGo0MFVxWWo4WlJ4S1FwVXB4Y044bVpaZ0NRb1E3NHYyMURweGlUbUltaEZnZWVNVll2aFZ5VEY0eTJucjNNTzhOK2o4Y3kxamg5L0t3cm5VbnA0bFVBM3A3Q3psTmJjcVBadSt4L0RHTEN6NDhDSUpKc1NPU1BUZnpjeU5aZnh4dlV5eTJPSVo2QnJYbElla3B6dnRrQ3ZWRDRJZnl4QkhFK3hNbU5sUForOUhFbDVWRHZ5L3ZYT3N4b1hwTERpNnlEMXRVeUV2VVYvZnFUeVZCeGdmanAxRU9FTUlweC9Mb3BvQnNYUXJVa0hIaUFiRnZuak1hQVc0ZmV0MkFuSnpXN1BxUDQwYllYeG5STmV5clJXRXlVNkw0NTh6MjBEeGNxS21qMUxGSEcrQ1pTU0FYaXEvOUE4ZEY4NS90VlZKSG9hOHFrV3VkdC9YQ0IzZDZEUVRsNUZqNjFnUCsxQXpEVGZ5MHJDOUN2eFRlQXhVdklybkZtbmdSaFBISUhnUzlseXNhQzhKOG5sc20yQUZQcmU1dGJZUHpicE03YW9yRi9pVVUvVFZDMFczbjVqVERBWllFa2RnNkxRa3krcUljTzZsOFFKYTU4dFBUZ3VIRXF1TzJiQjlNZ2VmNUMrYmZiVzhudlY4RjJ3b3pSWURWdWhhZEErNmxpUEtpYm05OW1xQ2VpNlJVZzRmNFMwUFdlWit2cjFsUlZCSzRLQW5ISFQ5aDR0QjFZa0N0QkZZcWVFOS9XbVNvRVhiMTgrY09ySGoxWndoL05SWDRKWDQ5OEp6WDNHc1Q0YUIyR01qR05sSFVUNjZxdE81TnF1OW42S1MrR29iZWVzamkyV3k5ZzhDTzliUkFscEpDYjN0RUJBVFkzdVNxaW9BbXNnU3hnZm9NT0NPVzEwQlFlenVWK0Q5WS96cjJIencxWHM0bkp5cmlDa0x4QXFtNWt4eEJuVUFKWHF1LzdNY3YrL0hMZmpTekgzNWlKaTNyNnhOa09RVTg5Q2R3NlMrYmV0RXR3dnRhNEhlRm1qMkpTd3A1bFN4MkE0eXhQSmpNcE42QWsrVHBiSGI0R2pIMXducXY2UVhBTWF0cjA3cU0wakJ1YUYrN3Y4ZGRseUJiajcwRU1BWjdCM2hRZ2FjVDNpLzdyaWlHUTdBbVROaWE0dG5xZWpjRmgyQmhyK0svUW44WHRubDhYZTlxQzFIODBCWE13MVJFcmV1ajlUVy93cm1qc29CUU1TYkFQaXlPblNaYy9HNTBPKy9qR2E4TU1qRTVxSjlsY1dhT3BabUJtSkVmNGZqS3p6Q00rRnlrLzhwOGNpeis1SUZZRWNHVU9STjVnKzE4N2Y2bUJxbGpHVEdwRjJXeExxdmhyZkFlUUdOZTRNM3lFbk5MdVdOcWZIZDhMaW11NjgyckZUSnFQNSt6UGxwL3JZY1ZlRHJ5dXkvQVUvOHAvTVZsTVVLV0Y5M0NPNmJuWXZFVHNxVFFTVm9MMUhjZGEvUURXWWJwQTVhUzhTWXBoem5scndMKys1L2tGczR3WTIyNUVuS3NXYW5HVk9COWtodlZMVnZnOEFMTGxGdmpjZnBtUExhTEFwcG82NjlCNkxMSUowM3d0TlNmOVpKbjZHTnhCUFBpQzRqMzZnVGE2UHVtK2RqRUU4NDdUd3ppYWdGSk9mRkVmZS9ZNDIrazlqYmJRMzE1L0NWalJmS3lDaE05MTJIK2plMldnb1k5TWxZenlCT2kyQ2RjM0hLNVZrMWpBbkY4V3lzZjErNzcyQlpCalFISERGbGV2c1ltRlRqWFFLTmlZQU52Mjlma1RGVGxFaWdqSHJnVXhGRVNXT2ZXYzI1Njd4eGt6SXFjWUR2QS9vdmo4bHpMdU0zcitCblExa3ZpQzU3RFg0MExhT01yRVhITDlrS1o5TGpDdWp5SCtQOVVheUh2ZzFTVmc1ZDBPRll2bnlkSzdLMk5OTEE0b2gxQzE5N0F6czc1Vml1QUdsSFJZcWlCWkhaY2hKeXBhR0MvdG03dE5wdFBEY1JRQndWOFIwMk5vRUpjV0k1d1hJamZWWXY5YTR2M0lPQUhLV2srUEt5VnpBaldRQ25pWXlyd1crUjNYaVFETDlaOFFtcTd2M1FaL3MyNkRGZDFoaGFja2VYNlJqa1huTVY4bWNqbURjOGg5aTJOUzRYUUpwNGJ0SS8ydkt2TEJkZjZvVzA1Yll2UDE0K25BZGpHQXU2cnJ4K0R4RHlRSGwvaVcyTy9INm54Z2RRY093bmo3bWRqd2RZSTZGajE5YU9ubm9tUGJodVVkMUUvZ2dhQUZaQis2a0l0RlFRdkxXbU5Lam1JNWJDUUYzcThSL2FieDZMTzJqd2c5UnlqSGdodWNtYWp2czY3NDkwTkxHbmxxZVpxTElUWWhoWTAxckw2YktIM3NGUmZEQU5WMlhsQ2ZZN0hWK09EbjliVUZkcmtkNkMvZmNSN2xwbldpNWRYOGFzOTVPc3A5Z05rT1VKSE9QTythRlNMYVdlOU5RcEhZN1diOVRmb1psb2J1em5KbVJCTUFQQmUwLzFIaUxscWpvYTJuRDVOZThCS1BIYWNuM1Iybm1xbTdYT3gvejk3YjlhY3VKTHRpMytYZXU3b2pZU3BXM1RFLzhIQ1NJQkIza3lwNGVXR1V2SkdHQW5vWXBSdW5PLytqMXc1S01XZ3dhYTYrNXhUYjFXMkVTQmxybHpEYjhoNWhVcTlxT0RveC9zZFZ2VVZYMC8rR29IMkZuQU9ESlE0OXVUb0w4dldTNTNlRGZTVTk2VW0xcC9zTmZZN3RNZjdpNjU5S05VRy8rSzFtZDczOTBwbSsvWE04eXVjbDltNUNUM3NrcnB0eUdyWDhwNnUxS04vWU0rVzZZVHRic1hNUjg3YmFVMHpTUnlybGJKKzVkeXJzQTZ1OXlISjBTZHpQOVlQSkthUXp5bmhwVmx0US9hU0crR1krbi9pWmo5M2JwYnZMVm9IT0pTSFhKS0hmNjYrcWRtdnl2Q0pqM3dtVmVZZ3RmUUNjdmU5ckY5MzNWUE81enZnVnhtQUJ5cm5vVS9ZdndmZ1c4bHd2UWZYUUEzWEh1d3AvNjVVdzdET2ZVOWNTMSs5VjcxSGhYckl1V3VtWlI1YTlUOG5uY1BOSHY1TUJVYm5yWHBzcmNHeHFUVFhhdVMwVzR2K3JtU210YjlZbzY4RmNaaysrN0xlY0dGTkxLOE5QZkZqdlhXN1Btb2Z1SWYxZmV4aDJRejVGcjRydTI2bW9kUUM3WGZRUGUrTjJHeWdmUUNPUjFNRHpublc5eENZeTZLMWw3SzZoWEVMbzdUZjFjZlRxVGJOUEJydjc0ZnFjMkZ0NTlobUEvVUdJVjZiMjh5UHVuNmNLWjNURkp4WFVoMEJuNGY3TlFTWFBmV2wxcERQS01DNHJ3ZEhQTldPR0RTS3VGOG9jSjRQdURuWnVIYi9VSG8yNlpNTjFiY0lqd0h3SG9DZnNYRUZWNHpVVWlqQnZRajZLazUrRGRENnpob2YraDF0UUorWEx1dlQvTVJ4dTRtWDFCT1R6dFc0RHYrY2M0L2svcUUyNzY0V1ZCTkxQaStwWHpIVGdvVytieGsrb0g0L3RXNk5sV0hsZjhsNjRkajFLZk5xTmtJRld6cm9iVGdXdlFmU1oxalFYaG1wT2FrR2tHdVR2WGxPKzRhK0JINHB2Yis1TlRRc3I5UG1WSk1GL0pvNWx4VjREOEMzb0xHNDdIeTg2RjJORWpOMW5oNTRWaDJkTmRWVmM3dEJoR09VVlBHVS9QUnpVUWZVeDgrYTlMak9pZEJCQVh3QU9nUmN4eVB2ZTcvTy8vMGxGbG5zYzlxekJYejJBTENzL1I0NmxXbFAwUDZQZTh6cnVKMFdudVVzaG5IbSt6eU1jL2VJZWxzMlVlS0RSL201MVgvcGt2cDdLYnlKTzVEUE53SjdkTWlkSzhyK3laNjI3dDE3dU83YjlIVHIrOUU4ak91RVNuNytCYytLOHZDQm4wVFBGRW1iVE9ENElRWWFjcDg5T3BDZjRkaXNFeThLUFcvcWVOL1U4c0NSOGlQSE5qL1RxeXIxdTVKeVJkclBJMmYyR3ZoN0p6OXVyLzFZMzVONzRGbWpoY2U0Nk1DbEpmY2tuakFkNWRaYVlDN1l0U2pYaXZtMHF5MkdIM2xhKzRrNDA2UnpyOEk2MXJVRXF4UEZVVkZDMW9yTHNIbWU1VzZkSlBjZTlONkMvcVRlb3B5UmlPUWUwWHVQckJQQTZsRnZlN0xPQWN1dlJJN1YydUk0U05uY2hQdlBBKyt2RE5mVFo1aUVRQTBqaGttUS9MUUY1aDA4RHNnOUJDOXpvN3R3bXlna3NUY3dFUGxNNUp5cmREYTdVK0hObjNvRzlWMWhtbWV5Vjcyb3o2ckhkTTV6aE5ndVBQSmRTemtGdlZYTm1ONDlqVDVLOVRlM2VDVnhyTXM4T2ZNY2EyMkl0a3czbGY4YjVoWi9EVisyd1d1VS8xbXBUazdOdXZZK0o2cU1zeUk4MllWT2hoeERoeDJhdTVGNGhYb0RoY1RyU2F6dmZIVys2K3RDSTdUc1dVUjRqZlpsbjIwNGZWN1M5K2lYOXBuNkt6ZkVQVFBxbDE1VFF6amVIM0F6T0R3Y1MxUDdYa1B1Um5HOXVSdzFPdlM3Wm9ndHRCdXJBb08zeFVzdHh1cVBnMnVISWJhMW5UdHRmV0MxY1J5cit0NjF6aTlWTUtoWE9vbUZuaFdYYzdtblRWN3pTYmszbDl2WW5Zc1publZQWTJEMXoyR3krdU8xRStMeFZQSEVhOUJ1bi90LzBnTFBXcXZSM1Z1WlhzSDJZWHVtd295WTlpRHY5TjZLNnUwczV5MnJ0ZE1pcnNad3F2RzhwdWh2WUMwV1lQdktOUnFyNGxpdnVkeUE1eHRhU3VoM2xKK3VIYVVGOC9hQ3oxbnEvYkIzYnVJeVFPZStWYytQYnlXMEVra042WUdXL3cxUFBqcDc1WnFMY0o0eURPRnJJWjZXK2ZrQmR0eHdTWDF6djVkYW1mTUc1OHplNzlYRkVZblh5YnJLb0VkTmRTNUErL3BBdWVyWjN6SjhFRmw3d0tldm9rRkhOU3FyNHE2aVExRFJONlE4SDlVK3VNOWhiWThtN28vSTlkcVoveEEyMm9yYkJWMHoxVVZhcjkvTmRBVUROVHdDTjhCU0N2ZTMxQnZla3VmUzcybHJXNTBvMkg1K0RGN2FLTUhjMy9BNG1YUXVlQlE5MmxjQmpUK1NVMGxjQ281TkVWams3dmJvckVlSFIvazZWT2xMWEs5bnFaZVE0V2JDQURRbXFmZUhHK3RiM0VOSlJUK3I4bDZ0RVlKblNEMmNsYmFodXBkUjJ1K2FHOWN5ZjBMZTJ3RXQ2NU1QL1kvVFlrejJqRVgvUFc4RzI4QXdOMUM3bEh0UUdNeEg5VUhZZTNOTDZzKzZ1dHhlTnJPUSsyTW5FdnZjcWJaMHJTREV5MzhiRmpQRlRaUTRLaXJYa2IwM20yRThpbm1NVk04MlJjK0F4bEZKWHpiVERDSTExWUg3WVpZOFE2RjV4ZUx0enJYMGxTL3J5NmpuVlEyL2h4cjZUSHJpcXFoUjgzblBIWHV3ZG5PWTNweDJEY01qRFNKSFJkc2c4LzZqWitoaTh5QWNBTVd6bGMvU2Z5Rkh1VVpOdy9KQjdxZFkycnVyeGxubTE4MThEMHZyOVByY3EvZ3o5M2dlbzFpYUZ6UThJMHJjam5KeTdFRURjRElDR3hKUWZZdm01SWlCRzhQbkpxZEtIRFd5UDZZRzJzRnIyUndRWnFQMGZXV3RDTDdQZHFDcDBkMFBacXZ4Y2JiU3pVa1pOcWMrVnFKU1hmaEoza2JKekswUzVsWGtTdmMxd3FMVmZYOVJlcTRWK0kvQ09WTHdlL3FNVVJZNzcvL3RKUFRqSUNxclY0cndIckNmNStlajN6UUhrK3Ardk9EWFBUUGFxZCtJdWpLR2p2VzRSSzl2R09zZmpvcE9RUmZpNEFnM3pWUm9GS3JoMWxIdmEvSXpIdEpLMHQ5aC9jN29FRmdvSFg3Sm41bHJTZEw1ZFExZlpxR1JQTXZqalhNK1kwNTJab1ZjQzJhWTZTSGY5M2lVZFU0b1p5UFRlTFpIWDlGcWtmVmdLbnZXVG5LZko4cWRWeGVleTdMbWdqZy92c3dCcW9NOXVsRy9nTWVRTHZ3eXNycldpT0piMzhXaldwdVhQT2NINWZUWjJxbXJJeTNXd1BUSy96clRrNy92NTFkU2c5RTVzUWM4TVZLVFU1d1RZS042SzY3TG5YMEdoS0JPNHVzZXpVa01hTWRNZDBuVWpBL01aejZ3ZWdaT3ltUFBEY0RZL29MemlHcTBPR3E3a1BmdytXdEhId0VhS05nbzcyVi80dG9WOGFQWHNXSks2LzM4SHN2eXVnUHd0TllEVnV1YlpHOXgzbWRVQlpQSitnbUhSK2R4VlhuL05mT2NDbHJLbjdvdXlSTkRiQUcycmNyekorY1BuZG5HK201ZVUyL2hNMW9ITjJyOTBJZGV5UVN3NkZRemkycUtDdjg1cUkzTktDQ3ZpUU9oTGVWemZsK1pOamFyZTZpV0Y5WFR3czBnOHBjbnlmY0w1bDEvU1ZxbFIxelNyNm5USDViUHRnQTg5Zm9WOE5yWC9peCszRlpoNWtobjdGdW5TYkdxemhwdE1iay9TL0RKZzMzRzVud01yM1hlT3ZIbzRmc2orejZERVZiTkVCdnpyMzJ2VllrL0xYLzIyWDNjVllrUDBuTmV1Vk9sK3d0cWwvVGROaHV1cGR6UGxZczkvRnArY3hMaGVTNW5wamdVNnNuR3J0KzRtTnVmU25QbFN4NE96MmNZbGlVSllwUU9IMXR6VmNXOE00ejZ2T1J2cUdiOFE3UWFwRHlMNUNadmorRjQ3M0RUYk5UbktaUGFhbkxCc1FXdGhoZzNFZE5vRUJ5MVUyQU5kcDV0YmdBWEtPWGVKZXZ5Z0JOdGg5WFcyclhCWjJ2ckYrVGV2NXg3VytobmRyZHZEVHExb0FsTDlkMmFudkZqZ1p2QmdlbUlWdTN4VmVnNWxYdDVDWHd4MWRsOWZVU1BxZnI5NC9wT3FDVE8xT2pSeXhqNm1ub0sxZkQzTUkrWGVrb1BtaTM4MWdRcW0wdDgyVStXLzg3Sit0SFJ1eEdsRElPcVl2V3NjSzltT2dldXNuZWVxL2VLNjlhQ2hwNVd5VjFybnUzUmUwOExjVXd4dVorcGZ5WjJlSEtzMXNxeEJqdm1oMDExVVVoOWJRT09tL3QyaUh2dlVML1dTdWM2TnM3SG9EbGFCSEY3RnpCZEU1eG9hejl1TjJ1YzdVdXN0a0hudGl6WDhlenRwKzdEWEkyKzUvaks5UDg1TGphMmdGdVdCaDIrdnVhWkptenZ3VGxzTlJ3TDgyeUl2bGVhclpYV0FvL1RDT3AzTW01eXpWaFlnK2VjbTFNbGp2VkV0ZFFYWlo1UE4zdEdENGh0bGJRbFN2bHZaZk54aC9JdTlwakV1dWxwNGZYUTNyR2U5cFFYcUM4eDlEVFJIbHQ2Y2wrWHVjSnp2SytyL2pWUHpHcCtsNmRibnArUDhiN1VRcjlwTm5GenNMbzVBK2JyQXZyQ3JkTnQ3OUVMREwzTXB3YU1VRWppTXN6eUdaWld4ZzdmaloxenlTY1ZBNlljY1M5TkdwZGlsQWJXK2I0ZmJFVXNlU1VjRHBzTFZiN25IQi9STXhWc0thRWZSOS96T2lpc3A3Tm1HcWlTdmdWb3g5TjZnM0k4N25QVmxxN2xIbjNKTTRYcVQ0RTIwOEZSbzUzN2xUV2YxYUdWNXcxenJyT0VCT2FXZVVSTzBrd2pNSzhETDMvM2ZpOEkvZnR4Tk5QSG96T29mNDNuYWZVNC80RlY1WVFOMUhDdFNabTIwNi9FaFR6R1YxVHVZWkFhN3Y1OGdzOFlObGc5ci95U2ZsU2dVbzNIb0tNMUhHdlA4eUJZSndINHprV04zN09IMzdPSDM3T0gzN09IMzdPSDM3T0gzN09IMzdPSGY5M3NBWlhvMDkvMlpaYWVTUVJheVpuR0pQZWozRkV1aGdrKzFwSVAydEZkVk9oWEdtZVM5NlpCcHN0QTR4WHcwTTNOQS9NbHJoSDZtWDNhNFQ2R29uN3NjbXhKZDhId0w4THJrT0dPVGlST3UyUnZueXBwUnpIT0svak9QLzQ4NzVtSGgrZEZvQ1dCZHA3VnFwSWIxZUtRZkVJdnJjYmVZL3FsSlRNV2NzOUtQSXBnTmdVOW1zZjA1aExYMGtGanVmNXNnYjVPMnE5d1AxeUluV09taFhHQ005TzF6aW4zeldJYUdaWDNLdXVsY2MzaGhhTzI5OWlLbUxZUnd4aHlmZG5MZW44S09NTXQvS3lzbHJKYVROdmpRZk1haVAzZzFmaXY4a211ZnExSytwRTNmSmY1NjVhbnhaeC9QNmE3S2RlNzJSeGx6dnY4MWZEYWpBZkg5QkVwVnl6VE1NLzZINlYxN2IvUUI3bktYdXVoMUxVbW5ScWV4Y2hYMFdxOFhpMkEyOGoxTnd4OTVScHRxcDBZanpNUEcxdDRCaXhKRHVjbDNITUFudFZyaFZ5TjFDZEh2R3dmY0hNUytRbk04TmFrMWc5VXZUVlV6enQ4TDQ4cjExMnFxTU5jb2dOVmRKOExmMWZMVXpqdkdVdmpHdWdQOWcxRjhadENxNkE3aTBZTGJPaEwxenJSdnFNOVhtQ3JuUWFkNThhb28zMTRaTjFZSnRTSElwZW11dFhYK2x3TUIrNU10WjFyVDY1NW85eHZWdmpNb29aamdWL3dnV285dC9hT1BTSHhPSDN0Qk8vQW9ZN3lIT3ozOUhrM1NzUDJoWWY3K3BXZEk3d24vN2JVR3Y0YXNWNkFCbkdYK2Y3bWYyNE5NaDZHbkF0eGpZQjBzM2h2Tmw2Ly9kZmYvdCszdFJlL2YvdkhOLzluc1B0ajkvN3p1UFRmczMvOFBmWGUxL3VmaC9qdnk4My9YWGo3OTVPWDdQNmVlSEgwN1cvZkFtL3ZmZnZIdCtHMHNlL0Urc2xEQXNGTVZzckpzd0J4Y0lDb3RCNGR2RFJNaDNGMEhEYWRjeWNHbDUvdi9TNWpqcUJzc2oweFVPeFpMZWJ1c00xVWJXQ0hhdFNKOG5LRjVEdnllMWRGaDJFTVRPUmxZRVU3VUVhRzk1WStZODg1RFQvNjZmRGorVlVvZTBvN3kwOWFrdkpzNjd0am9VTkFudmEwdGNXbkxUQUhZR2NaUVlLYjZQU1dVNnE5L1B1TmNLcml1OUZSOVlackJVYy9sanNORFZtaG5YMDNmcThDa2gwM0JhdmJPRy85NW1RSWFxZExyY2MvOTR4RUpiYkxmT09zK0xHK3kzMnZFMTlWMGNGdG9wMWo5Ny8zRGZuYVd1cW9iYWdrZ0QxZ215ZkhNdWtrdmNmdlg0dDlqOGFWaXc5TUdPekJDNTJZdHNUM0hVNjFmL3BxK3pBbnorNWxzeGl1ZWZlOEphUGJxVk96eUtERWN6R3hPc202WUhkT2tZTDNvR3pHNit1T0wzNStKeUkyRnQ3YVBPSklDMEdGUkZJcUV1cFpOejR6bi96Vi90dzVGU1dUWklLWllvRnROaHhMT1lscjB1cnhlNytiK3d6OGU0QWlHWXNNL0hPcEkwdmYrVVlZamtTRU1UZXVwWVRaU1FFTXI4TVlhUVAwWWM0Y05ZeXcxYzJkeE5kVFM3R0crTlJ5NU5tVGFOWTltOUw2eW1YUmhRd0xJeDlUcmlKelZWV2lyajZlWnRjaG41dkVGK0c0SWpLdUdLMllxOG5la1JVQlpiVXRneXNMQ1BWeTVsNTM2d1RXWnJSelFVNFpjNE9iYU9kU0pXZnlNejdCV3VNNCtnNXV3dXdaNUppanBBcUdqaDFVUFlEZTRzeC9wbWJ3ZWxzeFowVXlLT2dDOUh2b0FGMUNOVGg0OWxaV0ticFowY3dzcU5pM09IYVBiMHR0RS9RbUp6L2RISWRxc0EwNnJaOXZ2UkYxamlEWnZvME9uajFwRFZVYWZ6MXJvRkJWKy9iS3RkMElkOXFwWi9sN2xpazJ5T2NCMXgxVlAzbFRoZDRMcTBWamVkTGF1eDFUUHJsZTYzV2o3aWsvVjFWZjB5Q1dVa1hCcm5nUG9iU1FXd2Vac3VCOGhXYW9Jek1mdWNxVGNEWk1YQnQrVCtMNjdTNlRUcFhOL0RWWGw0b09ib3dTenV4bjZvdk1NYWExNGs0eGJOSzY4OGhaUTAvK1BiRDhoYk1JVENTUE45K3pLMXlkbCs1VVUzeURUcDl2LysybHNzM045VzR5QnRiQmpYOTg3eHRoSStocDZkdnl4OUZWbzhZdzNqMzVTV3VMay9ZSFZwVjlRTTc0M3VySTFQNjN6aHFCWS9OUW5VUkJqSGJEcHJsMUU0Vk5MOEVCUVBIaitkR3h0ZTNRSXV2TmhRNGdPWXVHc2JMcU4wbHNSZW5RSXVmbHJVeXV1UEtRTXJmdnRUSmN5TmExeUxreExiZ2ZJNk1aT0lCS2JEWFhOZ0g5dzdJMG9ZUXdJWG1DSFlTM2tCM2xERFdoWkpteElhczd4QmVvdkduYTFYVVR5SkRwM2hFT25sUzUzck5hQ3FodjJwT05wQkFKNTV0d1FZVjFLMDNVTThldXRHK2NqeVREeDgzK0FzZW82ZHA5anJMZzV6Qlh1aWhXZGNsaXAzQ3dZZTd3Wkw4ZWNHL0YxZjVDT2lFeDczYUZMeFNaRW5NMitnTHlaaEpoQThGOW54dnRuV2VaUldvNHNXT2pYZkN5V1V5WVMyeFY1RUtSNmlTN0Z0bFBZNnlldDA1enRYQnM3WVNwZ282c0RDRzVsRVFwLyt6a0RJUG53eFI0YUtmcHg4S3hTTDRPNm5XNVBLK3YwOHFLdTlrT085cDN4eUpuSGdxRjZzRDk5Y2NRVjlCeE9QUjcyczZCendNVCtoVFVPUkxPT3VTeEd1M3ZvbWlzbG9KbjkxMWtpdS96ODc2dkQ2Z3E4WmZZdnRuOTkrTjJnNnRQMUdEOVptdW9OemdHQnB2Z0xSbGlJZEZDdkY1SjcvT1VlMTRTeXVuK0hsS3BLaUIzSjZhb2p1Nk81QmlCRWUyb0Uwc0UwK3VnQTNsTTdFQ0hzUVNoVTZnK25yRkhheURvK0ZTZEtyVEYwWnJrSFdLYWxqbTAzM0ttVEVXMzhqNzZaT3VxclNOVlhJd09mVU5mNGFiV1lPdFBWaTE0aUd1VHJDQStVMXU3OTdwdWc1ZXZCM1VLR3F0bk1Xb0VhanZ4Rk80bURjL3RFZ2xUNmtSUDlvREx6ak5BUEZrVG1vdXd1Q3FjVUxsYlRISmlQOHZRN3V6K2tUaFFDWjNweE8wamlSY0ZMcEFmZnE4dXk4TWNJMm55T2xZMFJHcHQxdG1PdVZPc2NHcEU1bVJHbVFWVDE1cVVkck9aYThYQlVlZUhmbmZBbEVSMUJWUEZyb2d6dkhIY1BwU3dTQzZWTWRXSG9QVTd6NHYzanZJenNBWmtEVWV3SDJ3M3hFYTBvb3E3cmJTY3VjSnE0dGxtZ1cyWTZIRkY1eEJiYllVcTZQSU81N015ZXRIMnNJWmV5bHh6THJ0dGVvUFVwbjZ5V052TEVJK21vRUJJMVF6anhoOS82ZXpmeXU3QWYvNmVkbmVqWm1NNzZQamJnZ21wM0x1cXVYNXlyMlZ1OExTR0ovRUluS3VtMmhnM3pZYmJIRVJ6UlIvSmJMQ3lLVFRidnlkd2pRREZyL0VDcXkzaE1PWlk1b2RyYXcyS1JCMUUyR3FyVEkzcVFISXVyQ0t1bUw3eTQvYXBaRks2RFlwWk1sdFFteXQxZmxMQzkyNm15R3ArakI2cGpoNitkMW1uZS9sY3JLWmN3ZEhnN2g2d3psdS9PZDVuQ291VEk3YWlqd0psTjZFSVhlSU9jQU1weG1NRWVWYWlSamdFbHJKMDdUNTB0ZjBZa2R6c3c3RkhQQmRldVpZYkJ0YTVVZlpNL2VUNVBJU1k5Wnd3WldJYXUyamV2V1BxN3NmcXFsL1JJWGdaRmFJVFNMN01WYXpmWnF2Q3VPWlpyUzIyMGY1dCtYeCtrTHJncmdveXB4YXFuRjZYSTM1a05EbEg3eHpkcFJiMmpWWVVKUGYzK3h2OHpUbkVjYUE0VmhEMWU1UFFUY2k5N1MrbWN4TU5vYTQzTjdRT21rVEQrVVNuenc1ZUo3OFhuRmNNQmJnclErcUlhM1pIZEJKc29MOG0zZmtCb1lreG5DMnUxaFJWd1J2eDMrKzRTcE5qeTBpUTdIdGxkZDBJVkNVOXE4eHA5VEpHRkRwM25FRHQwQjZRT3BWT1ZWYmR2UlVwZUloK0hNWUcrejlUcmgwOFB3Unh2SGN0NWVpdlY3WFZEckhWVHQ1bE5KZUY5cmhKenY0S2VVWEplVENQMFlyYzQxeGVjZlhzWExaZVlDMWVxY21NVnNHMnpyTXBWaCt1aFpLNlVvd05ZbjNuUVIrbS9Pd2RUaVYyelpLakd3Y1I3VUVBb3l0YjV5L3o4MmlsYkdtZU1lbDVaYXJnYTdTRGZFbEZPM2Q1TWNWTHUvczNwR0Nxa3J6WldFa3JzRkpZYXo5ZloyMDhtd2R6MjFyOVVaeGowTDU5dmJVRXIyR3hYLzhRYkl0TWZXcnRKM3dxR2gza0tTa29nMWRDZGdpMyswTy9TMTFYYVA0UVFjL2FOODRobkV2WHlrU0hzdmd2OVVzYWhVNEdOMXhsaTlXb3g0OXhyNVlRMkRWUk42V09DRE1aM1UyZFRpS2ZPYzdnOWVUSWV5dTBMeWlVS0QranZBZnhuSnlKZkk1QUZhckdaRzJJM24rL0c1WGxDVEphR1BwNGprVnFYWkxMVXZRbHFlMHJvVDJxSUlPdjBRQW5QMFlVL1RsVkZLNytQclNvbTRDZmJoWkJiNkFVOUlpeUNYbE5SVlQrT3BtUktCaWdOSzZjZ1BsVkVIT3I1R0FUZFZWbno1ek5oekI0YWlNdmlwVFJ2MStnTDRDUjIrK1pDam5MSEh1ME1HZlBwNW0xZ2pVNW1tbi8vcmdybU0zb3BaeWxmWVA5eGRGVmMzUG5nSk14cjkvcHJFVW95REtGc1VGemxQVnNPVE04ZWZvZjRNRDlMT0VCbm1veSsvTnFkNnczTDM1MmtVOHlGTEhFVkNqcHNaakpVekw4Nko2SFMzQUsyekxrSVRpUCtDcFZPb0JlUXR3Q3A3RzhvdUUrY20wdFpVcHhnb2xjS3o4cWRQLzl6OGlQeE54N0tlZEkzZWJ3ZzdJcHhEM3NTSE1ibzF2dU1OMGJSRzRjbGJsdUpZRjFobnZnV3VkNEdDdGhZSmdiMXg1dEJrcUw3ZTlkZm4vYnU5UHd4V3pmMzl1VjJOaGZZeG5mWVJKZjVXT0djS2dpNTN2Mm5oME5rT3dGTGcvZ3lPZXh1c216V3RDVDl0WDd0Vk5WQm5BVkY2bUtMR0hlRjA3bkJjb25OKzVkN25VWGF2MmlQdllia2txL2NEQm9KL3plM3MrbkJjWmtMUndmdnRoM0wyZSsvWGVKMVZVUThjVU9wS1hza21JRmkvM2x1cWs3WS85Y0xMem9SWE5WR01CdlNUa2V6WEhUd05aT3VEbUFuaXAzR29OOWVNOE5tL2VqTzM3b0dYcjZtdldsMmZ1c0ZuLzFUb3UrRllaK0VvcFl4eG1mQW9rK1hhMC84OW5IVkptRnp3c2FKTy95ZXpBM0ozRUhla2lCRVpLekQ3QXh0OVlHejdjR2liNXg3TkZHNUYxczV2WTYxWDc4MVhtKzgvMnVQc3QyY05xVTVZdmkrMHRuVUhZK045SEpOOW9KVlVLUVhkTUFCL2w2L3l4NVh0KzV6OXQrNy95ajM3bjkvWVpya1hkY2ZmYjdibHhabm44ei90MVgwcmdSZTIvbW1OUmhsU3BCaFBLTXlGY0ZQdUduY0dJMUprZFhyQUZTbzdlVG9NUDZQZmRVRHhqZWx2WVZNMmRESjBZeHcvR1EvQ2YyN0VFS0dDYkxQT0xZM09KYkx0VVYyRmVPTlZtUnZWOERmNkp4VldxcER1dlBGSFArRm1sL3ppTTZTOG5VSmxxUjA2UnpiYUZvdGRRR0JReWJYRTdJZTJRNHB4Q1c2MjhBdXcwM3phaXZvK21VOXZOU3Brci9GZFZyamtGWlBVVHRwS3VmZk9POEJVd2hzSU1IcTV6Njk0VXlSZEg5SXpHYjVBSVVrM2hpcm9hSTVNUXRFbGRJN3N6V29wUmJtcURjQlBnUCsvblE3NHArMHYzNU5qQ2VBUStadUxEdlNRN0ozU2hRaXpzZGNtV01ZVWRMWVVadG1JbGprOXhWWU5uSWUvL3NHL3JodmhKT1ZiY21NL1FOZmVsWjUyMEZoK2NiTTNmOTVGaURMUVozT09IV1NQdS81UDFqSGZCdTBuT2c2NGxoYTByeTV3MDR0M0kxS3Jobk1EdUg5Znh1b1lia2ZsN1NkeTlqaWRTZkgxZHlJWU9jdEwycXE5N3hNUGNQQXgwQ3ExRmFQL0Z6b3VUdktyaDlOR1RWdmNmMEt6bU9wZWJhbkdYNGx6QlQxaEg3OUpaYS9zRzEwQW93RzliVHdta09JcWRFMllqalF0d3lsZldLNisrNkY4NFZLRW1zUUluTGxCOXp6bGc1akhibWlwWGhFNE8wbkFGTTZ4U2YxSGZUcDhYNFdubWZLa0RSOHdueUxLcThxRXk1bzBuWlROK3ZxVG9CK2VqTHIxR25xS3IyOFpsckIxYUoyOW5uWFc3SzJJSlNMbm92ajZ4ZUM5Vm0zTmVKaWMzQnlUUDBROTA5WGVvbzNtMG52aEdHR1NZbDIrL0Frck9lRnE2bEo0RDNaTTRvWW9acjZLbzcxVnJVNWVvSGRlOWxHRUNxcW5wYUJHclU4RmpNNEpoT2tqOVFUTm1KWE9OQXovYTJTbXY3SHhXVWJUU0Y3TlhmOGVOMy9QZ2RQNnJGajk5cXhPV093V0svbHlpRlhISWJheWlNMU9ueDMzUmZjKzFCQk5neFVHWFNVbzRQOGFYZnVSMVpWVkRNbmhMaGxGam1LczFkUVMvcVA1Yi9nYm9TWHBJWVhPM2VsNjdqM2lUMFZIU0FXZmpIZzg4M1hicjJVZ05INDF0MUw4bGhTZTAwYlVSdmswNzdiVHhYOUdIbkpnNmMxMVNVSjJpYjVMb0gzUFJGTDQ1Y2l5cExvU2ZIVWs3WW1ITjNZZTRNdGk4OTM0d2djYXhKTkZ4cWM2bldQYmcyZkErbUZnQTFMeWdMNEJodEdaK2lKSGNuMTJwRlplNmluajJKOEdQWE0vL2IwRjhQd2dKbHo0ZXBEMWRaZjF5SnBEcUhnQ25EZEZpZkIxU0V3eTA4WTNZdFhqKzVWZ3NVdWQzTzB3SmRxcC9leHlTQ2twQnJUWkRmeWZHZER1OVRMWGFzYUFkY3lhOXlCN2hLUjEzT1FLYnV3ZkZETkxmaitEVGIxTGl5NlBBeHlxS3J3RUpsaXFMWHlsUTlGSTF6YnFaY0lSYTR2S3NBbkx1cE9vL0FLOFkvWUpic3FDajFWVmZCSmVjWGY5NnNIeHRqOVF6cWVXN24zK2FLUy91eU92VE1WSEkray9WWDMvbUQzcXM1VnhHTTlTVTJFSGNDWVh4VFZoTTB4d3ZPTzZWOTE2Zzh2Nkd4NklQVUZxUm1rTlNDQ21PU05OTUUvdnJRaHJub1kzb21ocDRHdXFrQWY3RnB4b0YxcnIzbVpyZXUwYmx5VUFaRlZxb3NMYTIxVEgyc3BIZmlibkVjcFo1UjFyLzdoUzRwZ2tkY2MxM3A0blZYS3R0QnJPOENheTZyeHgxdzNHNndmcEtzZjBGNTVseEJ5aGJYTEx0dkpLOFUvRTZoOE5YUm10QXpwVW92Wlh1M29qSk9KYmRXb2NEOEJkekNrdFNGUldxNU44NnZMVG1EY093TEYvaVNXY2xjT01abldPWDdkWVpLL3c0dnRTaUlVZkkrZlF6WDdmZk12V1plY3pGbnFMNCtMdVliK1Y2d3FQa3lqdVFsOTVma2xwTjBXREJmdzRCSk1SdU9kZDZWOVlKTDg5QzZtRnY1Ky9XaUdWT1V6QncvOG81QlZMVUxIQldpQTUwNUNvMFBjUy80SG1HYUJVZHNuR21PVHZVSjByNHhPSUphbEJXRTBDZVhacWw5ZzJLcGl6anFYSjIwMU5HMWh0cWxzMFlIMXpoSGJ0ZmNPUGFnZ1NvcHpOMVd2Z3lzMWdvYmFEVytjTHd0ZCs0d3c4RFFkMWd0Ny9INFJuUW94a2ZXNVlkSm5OTzA5bmQrd1dvckJTZWI5VWc2eTFvS3RnYmsyWU9MZEtiN2xQVUlIZldzK00xSjVGZFEyb1Q5Uld1MXEvMDM3R2dyRWtPYzVtVDNUbnNtRkJQUUkvR0ZuVDlxMUhETDFId3YzRHFLTVlxMUZUY0JIKzdIN1IwMlVGSy9GM3ZocUNGNlVjSFJqL2M3ck9vcm9kUzJSbFJsYnlsajRjdldTNTNlVFIyVjkvcTl4dnM2TlErNTlxSElLZndSMS9hYld1aW9GUlN1NjZ0SFYxVnRwWHBjOXpCWitkd0xQbk41VDFmcTBUK3daOHY0QWJ0Yk1mT1I4M1phMDB3U3gycWxyRjg1OXlxc2d4dE9rS0hmbk16OVdEK1FtQ0kweDZaeWJVUDJraHZoR0hnUGdCV1d6ODN5dlVYckFFY05ReHlYMWRDZnEyOXE5cXRLSFpvKzlVeXF6RUZxY1RaeTk3MnNYL2RKaDBUeTcwSHFXaTJtNGhzZFhBT2NGUGFlMVFvRG84eGRvcVpDdXFXdjNxdmVvMEtOa053MTB6SStRdjNQU2Vkd3M0Yy9VNEhSZWFzZVcyczVVMWFZYXpWeStpSkZmMWN5MDlwZnJOSFhncmhNbi8yNFZKbTJvQ2F1eHVjSC9SY2pLdVkxbFN2bDN0UlU0ZGRsK3FNaGlmY2tod1F0b042SXpRWkFkeUVFSEUxVDVrb0x6T1ZySVUrYjFpMlpIbUZYSDArbjJqVGorejI5Zm4wdXJPMGMyMnlnM2lERWE1UDJyU1BvdWRXT002Vnptb0x6U3FvajRQTndQc1NWbzloU2E4aG5GT0MxcVViZUVjZHpnZHVGbVppaEgzQVRuQzNMbGZSMWl2ZjIxZkFZV0dmQUlZSXpKc2VaOWtndGhSTGNpNkN2NHVUWEFLM3ZyUEdoM3dIZUVjdnJCYjZjcVppZjRGcDBycGJwQ0RMMWRibC9xTTI3cTRVYlJ4RTI1UE1TWWpmWGRZTytieGsrb0g0L3RiWUdoOEIzLzVMMXduSHc5TndLKzBhb1lFcy9VR2NJZWcra3o3Q2d2VExRc0NEM2w5VG5vV2VkMDc2aEx5WDl1ZHdhcXVEK01hYzRkQ1Y4bndvOUc2NW16Mk54MmZsNDBic2FKV2JxUEQzd3JEbzZhNm9sNlhZRkIybGI0VHo4M0hOUkI1U2ZhMDE2cnRXS01oMHhTU3VUSzZSM1dwbVc4NVRzRS9udkw3SElZcC9UbmkzZ3N3ZUFaZTMzMEFtclQrVjd1UXQ5WU5aL2FnRXYyck9jQzIzZDNEMmlXaFZObFBneE9nVEd1ZFYvNlpMNmV4bnd6eWJwL3ViT0ZXWC9aRTliOSs0OVhQZHRlcnIxL1dnZXhqUTBJTDhkbDY1RDRPTlJGeHQ2cG5Bc2xZempoeGhveUgzMlRJK21ScndvNUpUVjRaYlYxMnloK1pGam01L3BWWlh5OGFWY2tmYnp5Sm05QnQzaWt4KzMxMzZzN3pIb0xvOHUzSVkwNktzN0t2bGRhNTI1dGRCcmNkN1FoUVBvMmsvRW1TYWRleFhXc2E0bFdKMG9qb29TMEhCZzJEelBjcmRPa25zUGVtOXRyaUU3aVZ3U3Q2ZmdHaDA1elltcy9jdXcvRXJrV0MzcUtKYmoybENPZlJtdXA4OHdDWUVhUmd5VHdEU1Y5VjJRWWQ3SlowekIyUXIwOHJvTHQ0bENFbnNEQTVIUFJNNjVTbWV6TzJXZmY2cWxua0cxQ0Judi9JWGt6N2hyQXA2TzEyZlZZenI5dml5MkE0WWVNSTdVUGF4bVRPK2VSaDlsTXlwbGkxY1NYN2lNRTA5aURzazdQallMTzlwclE3UU5oL1kyZU5YNXYyRnU4ZGZ3WlJ1OFJ2bWYyZFBWSDRQbng5VzE5emxSWlp3Vm9lMHF0SXJrR0RyczBOeU54Q3ZVR3lna1hrOWlmUWZPbXpvNmVHcnJHSlR1RnkzQ2E3UXYrMnpENmZPU3ZrZS90TS9VWDdraDdwbFJ2L1NhR3VJYUZRL0gwdFMrMTVDN1VWeHZMa2U5MUhIVzZCbTUxR0tzL2ppNGRoaGlXOXU1MDlZSFZodkhzYXJ2WGV2OFVnV0RlcUZWa1JackJGM081WjQya3A1THpoM2pZaTYzc1RzWE03eTdtakNyZnc2VDFSK3ZuUkNQcDRvblhvTjIrOXovazFid3VsejlZVFc2ZXl2T1h2K3dQVlBOMlgxUCsySTNlbTlGOVhhVzg1YlYybWtSVjJPWTZTZ1gvUTJzeFFKc1h5V3RsMG80MW10OUVzRHpEUzBsOUR2S1Q5ZU8wb0o1ZThIbnZPWVFnNHRQUitGN2N1L2N4R1ZvSDdpcHRXck1WbzkrYjVVNXZZSXIzaGwwRjNKNnU0WjU5T25zbGVhajdEeGxHTUppTFd1RHZRZHpadklBNS9SVnpodWNNM3UvVnhkSEpGNG42M2xRM1h6UU1qSlByZ1U1OCtsOW52MXR4dS9YZ2U5YkZqZlptWEY2bjliUkpYUWFEOUlRRkpvdU5mSFZML3gxRjVvSEw5aG9LMjYzUmVwVTFVVmFyOStWdEEvVThFZ2RxcFhDL1MzMWhwbHpzTGEyMVltQzdlZkg0S1dOcUs0RDNXRFN1ZUJSTUI0OWFQYVJuRXJpVW5Cc2lzQWlkN2RIcDhSMXR2cG5yOWFYdUtYWkozb0pHVzRtREd4VDZQSzdzYjdGUFpTVWFQUlc3OVVhSWNsZGErS3NtQU0vOUFYTmpXdVpQeUh2N1lDRzFjbUgvc2RwTVNaN3hxTC9uamVEYldDWUc2WUptNVRzT2NPeG9sMFpYcS82V1dodVNmMVpWNC9MeTJZV2NuK01ldnBNdGFWckJXRjFyZEtIWXpGVDNFU0pvNktwd04zWHhMYlBHWTlDMXBUSjRtaW1VeVBwd3BHYTZzQTE0a3VlNFl4eDFJV3ZnV3ZwcTV6UGpFcHFIMWxyNmVsQnpvaDY0cXFvVWZONXp4MTdzSFp6bUY3NXMzRTgwaUJ5VkxRVlhnSFRZczJYVDdqRUFwN3RNMDd2RCtNbzE2aHBXRDdJTlM5S2UzZlZPTXY4dXFCcERmNUREM2ZQTHVNckZYQmtwSG5CWjNRU0szSFV5UDZZR21nSHIyVnpRSzU5UzNzclFpdUM3N01kMWRYZEQyYXI4WEcyMHMxZjRMUmRxUzc4SkcralpPWldDZk1xY3FYNzdwM1I2dTd2ZXZSY3UvOTdlbzRVL0o0K1k1VEZ6dnQvT3duOU9Jaks2cFVpdkFmczUvbjU2RGZOKzg3bjEzRXU4ODVwNUJ6UGVZOUw5UHFHc2Y3aHFPZ1VkQ0VPam5EVFRMa3paWm56T2VNaHJTU05XTmJ2akE2QmRkLzF2SnBuQ1hlV3BmUHJHbDRsUWlkNmxzY2JTOWVjTDV6c3pBcTVGc3l3QTg3Qmhkamt2SjRmY0RiZ2JBQjNibnYwRmEwV1dRL21lMVhmblVudTgwUzN0SE52YVM2STgrUHIvaUUxc0VjMzZoZVAxR2NYbW8xMEpoUEZ0NzRMOC8rNzVEay9LS2VYdE5QcmZZK3VXQU5UOFl5V0x2MnNRdWZqd3ZkRVhvOGxOUmlkRTN2QUV3UFBLdTZRSGJxOTFZNXhDYlBQZ0JEVVNYemRvemwza1FmZEpWRXpQakNmK2NEcUdUZ3BEM2QvTjh4ZmNCNVJqUlpIYlJmeUhqNS83ZWdqUUFNRkcrVzk3RTljdXlKKzlKYjNneUxxVHJISEpNMDBXYU9hK3FBSTNtZFVCWlBKK2dtSFIrZHhWWG4vTmZNY3dLajVIdysvTHNrVFEyd0J0cTNLOHlmbkQ1M1p4dnB1WGxOdjRUTmFCemUxUjZGWE1nRXNPdFhNZ3RoN0JCMjlPRnE1VUJ1YlVVQmVFd2VadXpYbjk2MVhWVDZyclBzTlBFZC9lWklkeWZlT0hmNUZjZ2djTTQreGtuNU5iUzF3ZHJZRjVEdlovUXA0N2F0WVAvYmp0Z296UnpwajN6cE5pbFYxMW1pTHlmMVpQaTJtck1aa2N6NkcxenB2blhqMDhQMlJmWi9CcUlvWFNlbjNXZ252ajh4WHdtaC9PTkJucG4wQ2VQYlpmZHhWaVEvU2MxNjVVNlg3QzJxWDlOMDJHNjZsM00rVkMvZUIyZktia3dqUGN6a3p4YUhZL2JXZjhPczNMdWIycDlKYytaS0h3L01aaG1WSmdoaWx3OGZXWEZVeDd3eWpQaS81bTNZVHh5aDVpRmFEbEdlUjNPVHRNUnp2SFc2YWpmbzhaVkpiVFM0NHRxRFZFT01tWWhvTmdxTjJDcXpCenJQTkRlQUNwZHk3WkYwZWNLTHRzTnBhdTNaLzRkcmgxaS9Jdlg4NTk5WlFqcTVSdTI5TlhrTzE4Nm0rVzlNemZpeHdNemd3SGRHcVBiNEtQYWRHcGtsYm9udEg4ZVhqMTBmMG1LcmZQNjd2aEVyaVRJMGV2WXlocjZtblVBMS9EL040cWFmMG9ObkNiMDJnc3JrRTg0U29PMzhScnhPL2M3SitkUFJ1UkNuRG9ETC9FSlR5K1ZHMXZmTmN2VmRjdHhZczliNzQxTmtldmZlMEVNY1VrL3VaK21kaWh5ZkhhcTBjYTdDaldrWk1GNFhVMXpiZ3VMbm5rYmozRHRXZXJuU3VZK044REpxalJSQzNkd0hUTmNHSnR2YmpkclBHMmI3RWFodDBic3R5SGMvZWZ1byt6S25QVE1aWHB2L1BjYkd4QmR5eU5PaEkvalJjRTdiMzRCeTJHbzRGNGoxODF2RWpmSUVlcHhIVTcyVGM1SnF4c0FiUE9UZW5TaHpyQ2JDUlpUcGNkM3BHRDRodGxiUWxTdmx2WmZOeGgvSXU5cGpFdXVscDRmWFEzckdlOXBRWHFDOHg5RFRSSGx0NjhsN21CVjNvazM1WFYvMjFDdWY1cnFkZ0phN3pGNzFEaWpTNzcvaUtYR3FuMEw1dzYrYm51TUxReTN4cXdBaUZKQzd2cUMvc0ZUNzVidXljazNPaUdSejllRExGZ0NsSEs5WlRwM0VwUm1sZ25SdGY5U2VwNkQyeUtlcjczc1ZIOUV3Rlcwcm94OUgzdkE0SzYrbXNtUWFxcEc4aFBNQVR4dkc0ejFWYnVwWjd6TFF6dVA0VWFETWRIRFhhdVY5Wjgxa2RXbm5lTU9jNlMwaGdia0cvMzQ4bmFhWVJtTmVCbDc5N3Z4Y1VlQ3hKK25oMEJuVnZubkx5WThnVEMzVkpRUCtlNmVNOEtNNS9ZRlU1WVFNMVhHdFNwdTMwSzNFaDJjeXBacTB3a1daZ3VSN0d0Uys3UEovZ013YnE5MS9TandwVXF2RVlkTFNHWSsxNUhnVHJKSWhSMGplaXh1L1p3Ky9adysvWncrL1p3Ky9adysvWncrL1p3Ky9adzc5dTlvQks5T2x2NUV6QVp4VFBKQUt0NUV4ak1uSFVjQnN3RHljUC9DNjdtUjdwdEtvMzlwbmt2V21RNlRMUWVBVThkSFB6d0h5SmE0UitacDkyMkd1eitySExzU1hkQmNPLzhPdHozTkdKeEdtWDdPMVRKZTBveG5rbE5jWDQ4ZWQ1enp3OFBDOENMUW0wODZ4V2xkeW9Gb2ZrRTNwcE5mWWUweTh0bWJHUWUxYmlVUVN6S2VqUlBLWTNsN2lXRGhyTDlXY0w5SFhTZm9YNzRVTHNIRE10RE9wajdscm5sUHRtTVkyTXludVY5ZEs0NXZEQ1VkdDdiRVZNMjRoaERMbSs3R1c5UHdXY0lmVU9McXVsckJiVDlualF2SWI3UXM0MkQ4TGhSL3VIWGF1U2Z1UjFmQmE2azh0VDVxSE5kRGZsZWplYm84eDVuNzhhWHB2eDRKZytJdVdLWlJybVdmK2p0SzZ0RnFzcWFDdnRwWFBuOWRON3JZZFMxNXAwN3Vwa1hlOHY1S3RvTlY2dkZzQnQ1UG9iaHI1eWpUYlZUb3pIbVllTkxUd0RsaVNIOHhMdU9RRFA2clZDcmticWt5TmV0Zys0T1luOEJHWjRhMUxyQjZyZUdxcm5IYjZYeDVYckxsWFVZUzdSZ1NxNnozZm5HZzNhYjVXZmYrRjFhbm5xNXoxUmFRd0VyY0lMUC8zdUxCb3RzS0V2WGV0RWU1VDJlSUd0ZGhwMG5odWpqdmJoa1RWbW1WQkxpcnliYWx4ZmEza3h6TGd6MVhhdVBibm1tSEkvVytIemlob08rT3QyRDFRWCtzS1BYKzN1MzZNOFgvczlmZDZOMHJDZDUyS1AxNi9zek9IOSs3ZWwxdkRYaVBVTk5PRWplL1Z6YTVCeE51UzhpZXNKcEp2RmU3UHgrdTIvL3ZiL3ZxMjkrUDNiUDc3NVA0UGRIN3YzbjhlbC81Nzk0KytwOTc3ZS96ekVmMTl1L20vOHZveVd1M2Z2cHg4dTE3dTl0eVova0hoeDlPMXYzd0p2NzMzN3g3Zmh0TEh2eFBySlE1bkxmZC9RVDU0RlNJVURSTFAxNk9DbFlUcU1vK093Nlp3N01iZ0RmZTkzR2VNRVpSUHhpWUZpejJveFY0aHRwb1lETzF1akRwYVhxeVhmeWQrN0tqb01ZMkF3THdNcjJvR2lNcnkzOUJsN3ptbjQwVStISDgrdlFoRjBxZTFkSzlwNXRobXhxQ2pVWVB5a0pTbll0cjQ3RmpvRVpDVk1XMXQ4MmdJREFYYUdFU1M0aVU1dk9jWGJ5Ny9mQ01jcnZwc2NWVys0Vm5EMFk3bGowWkNWM3RsMzVmZE9pVHpydlBWVkJKM2hLVlhSekJUbGpQUFdiMDZHb0tLNjFNemM5K3BtMzJ0R29oL2JvYjV4VnZ4WTN4WGVoeE5mb2RIQmJhS2RZL2UvazEwcWZ4WXY5MW0wMUZIYlVORUFpOEUyVDQ1bDBvbCtqeitQRnJzUGpTczNJWmgwMklNWE9ybHRpZnMxbkdyLzlOWDJZVTdXd3N0bU1WenpMbjVMUnRrZndEMVRaSExpT1p0WW5XVGR1RHVuV2NGN1VGYmw5WFhIRnorL0U1a2JDMjl0SG5Ha2hhQ0dJaWttQ1JXdkc1K1pUeUJyZis2Y21wTkpNdEpNT2NFMkc0NmxuTVExYVJYN3ZkL05mUWIrUFVBWmpVVWQvcm5Va2FYdmZDTU1SeUo2bVJ2WFVzTHNwQUNtMldHTXRBSDZNR2VPR2tiWTZ1WXlnbHZUMHp2cm0wOVQ4MnU2SXpvTXVReS9rUDFoNU9QVzFVbFFWVEdwcTQrbjJYWElkeUV4VExqQmlHd3dSaXZtdUxKM1pMVkNXUW5NNEtvSFFsbWRPZXZkeWc2MEdmM081RlF6TjdpSmRpNVZtU1kvNDlPMU5ZNmo3K0Iweko1TGp0VktLblRvSmtKRkJzZ3lya3JBbEJaZWI2djVyRWgyQngyS2ZnOGRvSU9wQmdmUDNzb0tTamVyclprRjNZUXRqdDNqMjFMYkJMM0p5VTgzeDZFYWJJTk82K2RiYjBSZExVZ2xZcU9EWjA5YVE1WEdlTThhS0ZSeHY3MXliVGZDblhicVdmNmV4YWtHK1R6Z0NLVHFKMitxMEh0aHRlaDVrYlQyYnNlVVQ4clhlcDJ5ZTZyVVZaWGhOSWpIVk8yd0s5NURxRURrMWtHbWVqaGZvUm5xeUt4TXJrQWxYQmNUMTRiZms3UGlkZ2RNcDZwci9wb3JYMFVITjBiQ3ZaOHBRekkzbTlhS3U5aXdLZkRPSStjWHpUVDJvRUFnWEU5Z1ducTgrWjVkNFRpOWRLZWE0aHQwTW43N2J5OVZkMjZ1ZDVPeHd3NXUvT043M3dnYlFVOUwzNVkvanE0YU5ZYng3c2xQV2x1Y3REK3dxdXdEa2tmMFZrZm1STEIxMWdqY3BJZnFKQXBpdEJzMnphMmJLR3l5Q3U0RWloL1BqNDZ0YlljV1dXOHVkQ2ZKK1RTTWxWVy9TZUl0U29jV09ZTnZaWTdGVlpHVUtYNnZsWDFESmFGRnpvMUpCb2sxam8xMndRdk44Q3F5Q3ZuaysrUmFzbUkvaVhkUXJlV1U4Wnc4YysyVHp2Ym1oMnRyallsZ2dZNHFUK3FMVkJiSDE5ZGRZQU0xcVByL0xUYm5uTHF3R20yRk13bXAycUpRSWlXdjVlY3hpWEVuM0J4UUYraUVJck5wWjZRVkJTb1NiaGRDVFpYbGRRVUtRQko3VlhTOEY0NnRuVEJWdVRuaStOemlUb1ZReVJqdDlLN2JnNkdFNzExSkplMWpubjdGWlIvWTd0WFp1UVVLZ3BvRzErcmtuZEVZWXB3cXc5NUF4RXJxRGZLYVcwUEZMTmpxMUUwWHBrRVhlY0t3Yy8wK3dFd2ZiMHFWcTRkTDdidGp6UmM0UnVDK1MzSkh6M0xKbWw1NDl2aXJDSTV5MTRIS3ovS200bDJtQUtidjlzUDRudUxYK0YvbDZGVGdLbEROemFtNHUxOHpUZ2gzT25RQTFDeE03MGsrTkZFd2RGbFpCN25IVlI4aDM5amlOVHFTT0lBYStpanJWSkd6T1p0T2VsWndJT2VTU3hWN1FyYnVvWU1rSTdTaEZwaytMV1pxYTFlQWxCcVRHT00yQjVIZnlKU08vQ1k2K1VZN0NYb1BXWXZrM2pXb1duMzlMdVhFUUlEWWxwVmIvWFQwZlppME8yaHVEaWRvVEIwUDhqODd6cnY2Zk5wNVdrd3MvY01yY3hQTXVwSk16WGhDMXRzSE9iZmVxYVBXTnVpY0ZyNzZJOWVsYzFUOVFISmg2dDVkMHNXODJHL21ySnM4QkNuZmVWNjhkNVNmZ1RXSS9MZ1ZCU1Juc04wUUc5R0szck5XV3M0YVlYWGdiTFBBTmt6VHVKcHlPa28wTkY4Sk4vR3did3dVUjkxSGdWQkdlMXJnSm8zUlpOMlJPRkYydi8wMTJzRjNVOUhPWGVZN1dPdzVncUxnZUtwNFhDRndHTFhEb2IzVmhvakZuZVhpYUNXTmc1MHErWjhucTM4TzB4K3JRWElmM1NEbG5EWFpQT2pnOXJTakIyNE1ZbElDOTBkTU52VlJ5bktCeUY5eTk5Rko1TWE2Z250bEtxU2dKcjkzN08wUkw3WFpxTkIxNlZMbGRINGVQUVN0Vjd0eldxU0MrRDNYUGJXZUZsNXYwdkFwcTRiV1l2TDZvbm5TQjRuMXRJN1NkM0FXVjBEazlIdTY0dHFEVnBtalRXQ2Q0Y3h4clhNOGpKVXdNTXlOYTQ4MkE2WEZhc01mc1A3czFmTWYvZVRId3A3dU5rTmwvejUrK2ZIUjF4di9mSjBWcnkwL1JnMWVBNVpONGRpYStONS9HWjBLV1NlM0puYjJoTlVMTkNaNlJydkpwaTF3bHNsNURac3czM0w5TEVHQlFPeGJPWGFVOWp2aDZoVnlTQlI1emRIaXRlZHZhVzZxa0xOcjR5ZlBHend0UnNoZktKS3EvK254NzhKVkRPN0RzS00xWFF2OVpGT1ZQVlpiRGE4MzJ2Vjdwa0p6NjNMV3l5alZWc1BPODFNQTEzaFc4Zmp6OGRKS3UvczNwR0NxdnJyRmJpL1kyOU9zdTM4TGNlT29ZZVQyNEpyRlo3SGxob0YxYnJ3dG4wLzlsOUhpZGZuOHozNm5ycElhejN0RUwrM0RqOXVIdm9HZW9QL1FwSDBzZHI3RW51MUdYUDNaVDA0THp5cEJIT2xvUHE0Vko3dkoyL04vZUp5c2VZL0U1SzhjS1ZMeE9kNmFQT2tOc203OFpMRzJvOTMrOWVQSGJraHkvVlYzYjlGOC8rZHI1L21ubFRUKytXZHlPdWJPNytsdSs1NU8yb09PdnkxZy9FVk9jeEFGWGRvVHJuVXVGekU1Y29wN2t6YzYwV09xbjBaWE1CbEJpWm1oeCtTL0FRZXlLVmY0aDkrRDJtMi9xOXR6cGEyTkc2WStWOHkvcGczazJxQWFCWWh2RFNubVgvTUdlcG12ME54dTZDL2pCcHJObGZad2dwanlUSm1DdjhpcHpydjNLYnZlQ3ZXbTgvYmJNTHYrYk42SS9weEY3Zm1zc2RkblM1YVRxZDJEMHh3MGltcE1tcXV3ZTk1NStsL2o3dXJtNjRuWCs0dzV1aTVtWDNhRHpTbnNWcTR2eHhmS3ZPU3orSnh4SU5TRnFRcHkzMEFoT1hzWUdtZkxVRE5iVE9jdjZYMjEwS3FvS20zdldhMHR0dEdlbkFVbGRmWVdyeWVScTk1R0h0TDdjYWN2V1hndjREVWtoL2pKRmFJOEt4Q09IbFNGT045akUzT0hHRFdyTXUyaFhwNStxUzZ1eEVoMURiUnphWDR5eHVwNTZ6Ulg5KytIT0llMUxrV0N6Qi9STStzS1ZFbWtIYkVSZmJ4UHRkRHZhVHVxRUN5N0xHVzlUZWpmMDgvTzJmSDhPWUNyUHdZMFM3dmhnYnB5N3A0dkVEMi9wdFQ5NTJuSEZDUElQVko1VENwVkR5RDMzbnBhK01ZNWhGNnIxVnBSNXJHV2NtYUVjQUd4R3ZlZVVhR2F3bkJhY3A4N2pjVThSZzNIaXI2a1hDZmQvd1EzSjl3QnZJYUtYYmFHL0xqZDRPcXpmU004WW1PU2tuUG1mU3FqaDNMUGkrWVVSaGdXSUFxYmJNN0hyc0gzMW1rUlFJMXpBcVpzcHFvK09aTFloSHYzM1FtRTJuemNQbUlEaFRlWnVKTHlSSFVHYlBZYXNROUk3bjZsc2lIVWFoVzhIbEUwb3gxc1hIdndaYWYwM0psUlY0MUNmdTFVOUxIRDdJek9GTHFaMDd2cy9scnlIQm5ieDlEVExJZFpMUUo3c1AyZEkveTZzMThvU2xTZmNaaEM5UkRZc083V2JhSWtZOGhtTVpBaEJPSFprZWZqUVAwaCtzU3Y5eGxmdGZySFgzUXZrSnkrRyswRDdxMXE5dHV1WGcrWUhkZ1gzVllVVURkcWZuNkM2NVlqbmQxelJSK1ZNY3A4UUQ5UHRzSlYzOUJYMklLNUhKMk4wUm5kaCtRNnZtTS9rMmRFY1AvZVl6MnFoR1N0NEp6cU5EV2xyaXJvWEpmVThidm1HRTNKV2E2UWZQRG9MalZnUkZ5eVZYR3pUODZ5bFZmV3Q1RGR5cFphaDU0ck5DK0JtR0l6SlZXamRjVHh2RTRmNkd6K04raGJPcFp5SkdlZTFPZFptTFBuRXdhRm5PZms4MzNIcDgxRkQyZi9aL1BNL3IzSHc0ajkzTjZkaHk5bSs3VzR0d05LUlRpSGM2dThmblQ1dGR3cFRERExTWDFNNm1Xam5RWkdrTGpJbk14a1JuVVpNNnhMOXkvWk0yUi8wV3UyRDVETHc5cGhpc29HV2cxaFR5cEhPdnVpTGxTdTBTYm5JVGlCdWVROGZpNVY4Q2hjZzU0OWlYQUZ4Zm44dWVha2ozUzVkdXh3QVBWZHVsbVlINVZtcGFHL0hvVHY0MXA3Z0RyMTJBS1IzY0Nxc25YdXMrUXpoOGFTKzNNZHIyVU1xOFJFWEtPOUF3ejJkZ3p6WE9POGRWUTk1WGdHZ1NzcGZhYWp4WWl4VUVaTFVydUsyRVd4RTBiMDRWUnc4YnRRd0VoSFpYTTdJOW9IVnVONy8yWFZLbzVya3V0aUpVWlBPVE9Kc3pocjd1VlN0OFdaWUlkbURyK01pY3B4T0FmWDl1L3ZkNUxEVDdXZFEvYUdCY3lSaG1QNURDY1J2YURwNlFaN2xENDc1K0s5bUJzbXNPVExWTXFrYTc3UStjTWtzaHNUZlJpaCtXVFplTHBhVTdRWDhpSiszK0dLWnVTc3orTS8ySnhFY2dtbWJsQnVyZHkzbUpsMmphUFlha08wRGF4RStXdTQwaTVtbk9PSE1JU3doZmE0T1dqVlhFTW1pY0grZWlWaHRwUUlXekFUcjVKWGxQVHRCNUVMOXppWFYxdyt1NWl0RjFpTDdxVnErOHVnNTAxcjlmNy84MmRPUFhQN0RvN1pmSjAvSzZQWndQUm9udEdZcUt1djlPM1BaRjFaS2NYcXZPcTdnNDEyZkc3K2g5VlFla2hYY3V5UXoyR0xydFlTN2J2VDJCODZLc294dFQzTGpBYk5FVldObU41MG9ucXR3SDVsK0o0Sk9WZGVQRU0vdU5UTmU4c3dxenNIK0JGU2o3Q0tpdDhsYnVQbCtiVllTV0lDTmRUYlVydkp4bmw4VFF1OU1kVzFCd2tvQWFUMStnNmxydEpkNmRyMFROKzc5bUR0V21OUWh1STlWdWFRSUp4RUF5UGMrdkY0N3h0NkV2UldDNmdYWTcyQm04REsvd2pJdlZkQmFaSzVOYzEzTko2VE0xRzRKMjhjZTlBWWdEb2dkYkFGVm1qWjdJVHVKK29heTUyRWw1ZTRncWV2TzYvY2NURE1GQUxtKzR5SnFzU2VoWFp1Yi9TOTM1c2tRUUY3dnlMYjlMcUhsTEU0dHhrZmdLb3FpcmdDZmRtQ21Gc2xCNXNIMnpwN3B0aDV0RmJPZkhXdnlicndBT2NNM0svdkpZenJURmx2eVpWTkJ1QUN5ZFFjMHdDVUNQUzAvekkvamJvS3hUaThkRS8vQVhGWE1QTEdWRjN6azhxbzZBV1VScE9zZnBjNUdvNTZWdnptSktJdVRRS2p3aFU5NjlUMWlUa2IxWXVWd20yMmNjaDZnbHVwUDFqaW5QenZWcDY4alNldWpnMTU4UStqNWRONU5IMWFURUh0bC9iV2NkeHVnSkpQNTBSeW9TU3dXZ2ZxRnBqcmEvOTBMWFFpTVJyNmc0TGRYU2MvR2lYLytmbFJ4bjJTY3FTem1Ud3BkSy95ZTVqRGxJWGxhaEZhNGxydTl2MzVLMWdjaG9QSTdlL28vNHc2cC9TdmdyNU50VjV5ZStVV01NNEZscXpNY2E3ZWpCQzRpN1FXRXRkZHZOSzVIZThOM1hKUDJnNDV2ci96dkNIcm1LdTNjNXdGWGRjWlIvTjFlcW0wVFYvbnI5RUJGQ0RJK2lmeGxGejdQdGI0TXU5YllSVjRFc2RBek1waGpyenI5OUFCR3lpRjNtNVRhMDNvekppY202bDdmN1piTmpjVXJrVUZDZ1FyM05RYTkzOWZwcnBlYWJiNE5XWFVPK3FudE1laWYyVHppQ0RDTWVLejMrdzlPN1FtTE9DbGJMRTFGL0hOczFxd2xuejFEbCtyaG1wcHJnZnpKV1hUK2lxZlJibjBQRk0yaWozcnZNdFVwQm1lZkVyT1c2WlVLdTAxMlgyTjhlWkN2TXdVT3JsRE5WV1ViUjM3Qm9wZHl0TUwzVFVvbmtFL1k3alUvc1R4dVZXZ2VNdnI5M1FzY2dBdERXeU5jNUsyd2RmZHJMbjZSbDAzYS80NnFSY0JPTEZiaWxLa3ZsaDU5b0RVZ3JSL1VZWWhaUEVyeDFOWS9rK1lkejdNbmUybUd5Q3AwL3dlV21JalNyMU94bEhCRkVOemNDMVNiNVZpM25uT0pOWjAzNWdjWFpIM0FLK1l4QlRnWUZDOHh3U3dLYUptZ1hub0QrQzExYXJsUDBZUHFVc3VNR1UxMS9Za290d3h6c1VtZWVVSWVLYmpDTDFNRzJoTzNVM3pQeHNxbW9hNmkwTy9DOWl2TWlXZTNQNXhwbGY3ZzhSaWtxY2VNNndQT1RkTjRJQjRkQmEwclljQitPL0JSL0RUMFFLaHdVaFNZbGtHbHZuVHRjZU1td1c4K0JOWCs0UzliQ3crWHd1dTZYTzBjdGhaaGNTQnYvS1kyYzFtcU96MncraEgreEpMKzdyODhVY2hsdGJJZUNwMVo0QTRucHl3R2gwQzJRbVIzSitzdHBtTmtrei9nQ21YaTFxeWpFL2dKNXFHTGYwN3lTZm1hYTE2VWhuTit2L2hmUVN5VnNKRzBIdUdPUWR3WFhyeStncVBBVmxYelVIRTNQaEQzQnVWOThxcGErdzVzRkR5L2dXdUFQczhmOEQ2VTFyUGZ5YWpZMTl2L0h6dGNMNkxGcnd1VnlWcmk2cEsxbHhYZjRKeTcxS2FDVGFEQStDTjZQa2RCdmxaY24zZTFOVWNKMkQ4NkZwWUJMWDRISy91UUMvanpSODl1L3N5Vm96aU1PSDNub3BhWkU4aXhmeHJQRGRmSnNpYzJZMjlicUgyWU1KeXl6RUtaclppNm1ObG9DTTlqM20vcjl1Uld6TWlmdUxlaWwxdm9FOGEwWit6NVVsY2Y2NllnMW1qOVJmcXRvZVQrUlBueG9LT1ROQjVBbndOY09GaGxxd2NYU09LS1ZhVnhpWG05djAvcFVjRjZwQjFuZm85NEM2SS9TQmlPYXdINkFOUGpsSnRzNE42WEI4WTQrUTVIYVdqTXY0Y3g0dGZ4ZjBLU3E5VlovS2crek8wb1Vhc2tXK01ULzhxZktEZ0M0L3Y5Z0h5dGNUOWZrRXVUbnlCdjU1NmFuUkNNVW84eTIwOXhnSEYvT25aME8vY3VxQmN5SFF1REdYck5wbkx5ekxEQlROOEltQ0ZjeTdhRXE4VHE2MER4U2dEUHZ2SVZmWmMyeWMxUXpSY2FscGZSOU9wbU1Fem5nNmI3MkZqWE5GaG5LeEY4ajduSFZucjdocWwxR1ZsRUdHcnJYTDFVamVPSW15UVBNOXRDQmVyM1BlamVBV1BuTm1aWm9iTUszZ0tPaFNmRkJqdDQrY3h6K1hQK0JQOTFNdThOM01OeUJ6ZVlVWW1lQTJBeVhJWlBpSkttZjdiNjMwODIvTzZiNFdobjRRQzE4YmVZOXZ2blgvME8vckdzVWNia1l1dzN0Z3dobk41T3poVi84eVp6aHVwU3lMZTB4UDlDZWlWeEcyaE1lU3AwVzJPRmMvTk8zN29HWHI2bXVYb0ZLdmJXUzMrNnAwV2Q3NVg3bk84VHE5enpJdmNVS2c2MDdvMVV4R25tRGVHaWJ1Ky95ZkJQemxWL3c1Y09mZDEraHdQbHMrNTMyWEsycXNic1MvZmI1YzRPbkk5ZitOZVp6MmpXM0dFNTZLREpMY09wSDdyYWpGWU9oZjMyano2dlVnTGVoTlEvYTF3ai9lMFIwMzdxcEplU01wL3h0WmJuWFY4ZEkwNVhjTmlmYlJYN3ZRNS9IUDZ2QjZvOUxxRHhJZTFrbnNHMUZtenl0b0daMUFaY3kwVWJPMlIvUE5ES1I3OTdwb21uNW11Wjc0SDRWNTF1dTEreDE5TDc3RWVKTnFQdnpxYS9KeWtYbno1bXBHVTI0Rm56dGJNa21JOHh0UjFiWG5aODRRWUpEQ21iMG5tZ25UbkxOemk5ZVFJYm8weGFrcThwT3JQZGkzMklIMis0SndGZkpuWjFlODdUdHkvMmovUDdUL3ZuUHRZUGEvbTlONko3M0c1RHJoMjAwMWROODd6V3RSeVdydlI1NzZKRFdDYVVlQVVGc3F6WFYvOXdXdXduNW0yVkw0SEIvRUo5RDlhVVhEUEZVdm9LdWxwM3pBVmZ6Mkk4SHE4Y0dJVXMzT1o1QkN4Wnc5U3dPUlk1aEhINWhZYm45WDVtcXpJYzduYi83bk9qelhYbUpCbmswcjVhbittbVBPM1NQdHpIbzJoRjVhNWtiVTRKeXR6UEMzRW4waG5LcmoxdUpRYmtKdHJYYzZHZ3cxdW1oSExlK2o4cWJDT3FhYXR4WGg4cTRma2dsMzk1QnZuTFdpMWdYdk1ZSFVMUjNYbGVIZmovdlZaWDRybVVheWZheURWdFFldHdBaEJRNHV0UmFtdllnS1BFcFRvN2VkRHZ5dDRNSzhGbWo2UjZCMVR6YVdJbkZrMDkwT3RTM3o3c0tPbEdQYUZtVGkydVlIZUo5VVRKTy85azNMcHZzeUhDWDFEWDNyV2VWdnVGblNMQjZ1ZkhHdXd4VVlFbWt2c083QitDc2RYWmFyVGdNRktNb3hkU1cxSFluL21WZ3IzRExqc3NKN2ZMUVJ4Z09TdlJYTzZhaXJpOWZFRUlvZTJCNGxqcndxd3JnVno4anYzZFFibkpIQXpBRDhJZTVLNlFZTkdRSFdzSURvRVZxTzBkMWd5SStaL1IrZm5KUzRUMGhuK0dLd3d3eURVWFpzei9ycEVDelBueFN1K21vd1ZoUGtRMC9qZ0hMWkM1MHQyRGlhZ3NmMkE5WGM5aStFTzVTUldvTVJsenVDc1Z4dXpQU2ZwNU1wOXRteU9XKzRRSTJ0TFBDM0dVNjN2V3VkOXRyL21PYTRtNkxpQ003Y3lGZnFCaTNLSHFUcXVaRkF2dmZ3YTk3S3FibkNmdVhaZ1JhdHk5NWhQT0hTVnUwbEllZjI5T3ZraVh5N2drOVoyWktvVEU1dURrMmZvaDErQURVNThJd3d4ZDZDVDlqdHdTS3luaFd2cENmUk5saHJvMXZPenlUTjAxWjFxTGFnTmpCOHdqOHZyQ3B4eWZXck90eWY1QTlVcWdMcnJRTS8ydGtyN056OHFPQjlxQ3RtcnYrUEg3L2p4TzM1VWl4OStqT0w2amxKT2h0V0JudHhnTmJTMTBGOVBXbjBEZEVORFVrOFBtcU9iMnJ4bFBEREtjU1pyR2pnRU85QzVtWEp1Vjc2dkltbzN5aHNiVHVldDdyRFIwbWJ6K2VFaEdKdWV0TjlMT0pPWG5oTTFIT2pxekxkdk9WREhyajJJR0Rkejc5aGF5bldEZk9sM2JrZDJuUlk5K3NTMTNTM2dpVXYyQ29uN29ObCtVZit4L0kvcUVpMUpESzUyNzB2WGNXOFNlaW82ekpwdWlUUHNKODQzWGJyMlVnTWU3YTI2bCtTd3BIYWFOcUszU2FmOU5wNHJPdFdHMWh2OVBGYVcxMVNVbTJHYjVMb0gzUFNGVmdTNUZuVWVSVStPcFp5d01SZnpDV2VxYlVpY0x6M2ZqQ0J4ckFuamRvaGE5K0RhOEQzWXpBWnFYcGp2NGhodHlYNENwNjdDM0oxY3F4WGQxNU9xeGEydXM1NHI4cCsxY3VmcGluRzhrcllYNjdkWDE2aGh1czhkZ1RNR1RYWjR4dXhhdkg1eXJWYm94T2ZJN1hBc2hPU09meC8vREU2VHJqVkJQdVc4SGYyMTBBR0tIU3ZhQlEvUXVSSHp6NXAxOWpqVFdjN3B0QXVPc1cxcUF0ZjZHT2Y1VldDaE1zZjVhMTJsSG9yR0RNdEk5d0xENVZJL2xWVkF0ZGY0UEozcTVzYy9nSS9ncUNqMVZWZkJaWnJUUWlNYytyRXhWcy9ncmx6Q05mNlY3dmkwTDZ0RHowd2w1ek5aZjJPN3JrWXl2VmR6N2pJZDYwdHNJRTNHazRtYW9EbGVjTzhQMm5lTnl2TWJHb3R1YWRrK0dsOVF2V2RpNkdtZ200cWptcEhmTk9QQU90ZGVjN05iMTZEM3JPbUJremZsNklQT0Q1M1pabXN0MDY4djZaMjRXeHhIcVdlVTllL2NveDhyWWZDeWdYUE9uU3F3MWgrVksxRXZsNXJyU2hldmsvWWxkUlNsM05BY0Z2eUE0M2FEYTV4SnZtYlU2NGM3ak5yaW1tWDNqZVNWVGMrSVBwZ0dPby9qVGVpWlVuZS9zcjM3U0w4RGdaWCtpdWNCcVF2SnM2cHhmbTNKR1lSalgzQ3pTMllsYzhIanpqRGtCZnBwZ3Y4TkdLLzNLWjN0ZnZXOEtxOGYvMmZwbCtFdmE1Ym01d3pWMThmRmZDUGZDeFkxbjlEYXV0QUFvTG5sSkIwV3pOZndrdXZUbkhkbHZlRFNQTFF1OWxMK2ZyMW94aHpIeGJsRzNmWFJ3YUY5SCtycUdxUFFOYUlEblRrS256VnhML2dlWWI1UlIyeWNhWTVPUGFMU3ZqRTRBaTdkQ2tMb2swdXpWT0RIVzYyMVc4Z3JwZTcxckM5MC80eXM0WWJ1ck5IQk5jNlIyNlg4ZkZUSmdmaTJNM3BndFZiWVFLdXhHcElZV3N5dnpjOFh3OERRZDFndDcvSDRSblFvNXZ2WDdPL0l1blpwN2UvOEltbkp5WHdtV1d0ZTh2UE1lb1NDbTEzQmlaM2g1eUxxM3AzZmY4T080SC9zM21uUGhHSUNlaVMrc1BOSGpScWxtbDVTbnVCWnJjWW83YjgrMEpIOUE2dXRoaCszZDlnb3dadmYxUTRVUHExU0x3bzBBM2RZMVZmQ25aZHlURVBRUnhXYWZtWHJwVTd2Qm5yS29HLzBLM3FOOTcwQ0gzTHRjcjJYTDE2YjRkTEw3MkhObVhFTlYzL3FrM29QTTFqWmEwcnU2VW85K2dmMmJCbitjSGNyWmo1eTNrNXJta25pV0syVTlTdm5Yb1YxY0wwUFNZNCttZnV4ZmlBeFJYakJUdVhhaHV3bE44SXg5VndGUHlmcDNDemZXN1FPY05Rd3hIRlpEZjI1K3FhdXRwL0FKejd5bVZTWmc5VGkxZVh1ZTFtLzdycW5uTTkzeVBNOEJtb3Jjb0duT1RuNnZRbjc5eUIxd1RPSjZ2dTRCbXE0OW1CUDhmSEZmZUNhOXoxeExYMzFYdlVlVmRCaFpkZE15M2lkOVQ4bm5jUE5IdjVNQlVibnJYcHNyZjdacTgyMUdwRFArazIwSjdHcDZPOUtabHI3aXpYNldoQ1g2Yk12NncyWGFUcUp0YUVuZnF5MzduZ1lIRndqS3VhZWxzNlFiL29jaU9zeVQ4Q1F4SHVTUTRLR1ZXL0VaZ1B0QS9DbG14cjVIbExmUTJBdWk5WmV5dXFXekJPNnE0K25VMjJhZWY3ZTN3L1Y1OExhenJITkJ1b05RcncyYWQ4NmdwNWI3VGhUT3FjcE9LOWtmVXZ5ZWJqMlJIRFpVMTlxRGZtTUFvdzcxVnNBZm9mQXhZTEd2WDdBemNubTB2Lzd6Z3hwUS9YeHcyTmduUUdIbVBkV0lMVVVTbkF2b2o2bCtUVkE2enRyZk9oM3RJRzdsTFVwQVp2SXRNVk9jQzA2Vjh1OG5Ka2ZpTncvMU9iZFZjWjdFZWNsOVQyRTNtTnZBbjNmTW54QS9YNXEzUm9ydzhyL2t2WENzZXZDOHpGVXNLVWZBRE5xMFhzZ2ZZWUY3WldSbWhQdTc0cDZXSnpUdnFFdmNSUHhYa1p1RFEzTDY3UzV4N1IxR0ZZZXNNTFkxaHJBdDZDeCtGQlBvM2lVbUtuejlNQ3o2dWlzcVoraDJ4VjZMOXNLNStIbm5vczZvTnh5YTlKenJSWmdXbW50TC9tVjkxZ3QxMm50eVhPZ25oUmtuOGgvZjRsRkZ2dWM5bXdCbnowQUxHdS9oMDVsbXNHMC93Tjk0RXdmZVhwYWVKYXpHTVlLaWMrQTZ4N0d1WHRFOVJhYUtQRmpkQWlNYzZ2LzBpWDE5ekxnbjYzVDR2N1BoOXk1b3V5ZjdHbnIzcjJINjc1TlQ3ZStIODNEYkhvdVFINDdMbDJIek45cUVQRXpSZEpnRkRoKzJhZWJhZlptT29MVjQwV2hmazhkSFo5YWVqNVNmdVRZNW1kNlZhVzhiQ2xYekhRbjE2QzNjZkxqOXRxUDlUMjVCNTQxV25nVzlXOGtzUmpXVkR6Wk9xcmVFTjQxMCt4YW5OZm1UcUVud3ZBalQycy9FV2VhZE81VldNZTZsbUIxb2pncVNueXEyUW5ZUE05eXQwNlNldzk2YjIzdTR6K0pYQkszcDFyMDNpUHJCTEI2MUYvYzVsN0dTdVJZclMyT1FjOUk0aEpTdjdveVhFK2ZZUklDTll3WUpvSHBXRkw5VDQ3Yngyb3JCVTNTR0swQW85MUVJWW05Z1lISVp5TG5YS1d6T2ZOSDExTFBhQ3R3TGxJUHZoZVNQK091Q1hnNlhwOVZqK24wKzdMWVRyVklZYTZ2bklMZXFtWk03NTVHSDJVekttV0xWNUxtWnBsT1JGNkhXaHVpYlRpMHQ4R3J6djhOYzR1L2hpL2I0RFhLLzZ5VTQxNnpycjNQaVNyanJKZ054NTRvdnFRN0s4ZlFJZVBta25pRmVnUHd3Si9FK3M1WDU3dStqZzZlMmpvR3BmdWxXUE10cXorZWwvUTkrcVY5cHY2S2VpVDFTNitwSVJ6dkQ3Z1pIQjZPcGFsOXJ5RjNvN2plWEk0YUhmcGRNOFFXMm8xVmdjSGI0cVVXWS9YSHdiWERFTnZhenAyMlByRGFPSTVWZmU5YTU1Y3FHTlFMcllhMFdFZjJjaTczdE1uck5kelZZTjdZbllzWm5uWFB6MzcxejJHeSt1TzFFK0x4VlBIRWE5QnVuL3QvMGdJZEZhdlIzVnVaTi83MllYdW13b3lZOWlEdjlONks2dTBzNXkycnRkTWlyc1p3cXZHOHB1aHZZQzBXWVB0WUxjNndhQ1Y2Zm9VNDFudStHSllTK2gwRlBEMEw1dTBGbi9OYVN3Z2JVUnAwRkw0bjk4NU5YQWJWbmF3eFd6MzZ2WlhrdFJac1BQQnY2SkpjYVMzeVh1Wlo0Q2VVWnpnVVB1MkFJWHd0eE5NYTdEMkF2OGs5SnIrcytWZmlmWGxYODA5NFgyYXpHeEkzVVVTMXFNeVRhMEhPblBQSlpQZ2dzdmFBVDE4V045bVpjWHFmVnNWZEZmbGsxczFIdFEvY0E2NWRYVDJsRi82NkM0Mk1GMnkwRmJjTHVpT3FpN1JldjV2NVZ3WnFlQVJ1Z0tVVTdtK3BON3gxUWQ5Vlc5dnFSTUgyODJQdzBrWUo1djc2K3c0bW5Rc2VCZE41QUgwZWtsTjFidm9HVUN4eWQzdDAxcU1IZmZacWZZbnI5U3oxRWpMY1RCallKbDNQSkllTjlTM3VvYVI0N2xxalYydUVKSGV0aWJQU05nNThwaWp0ZDgyTmE1ay9JZS90YUxQQWFKOTg2SCtjcUNlclJmODlid2Jid0RBM1ZKTzZYZWFGWlRoV3RDdkQ2MVUvQzgwdHFUOXJycWVabDgwczVQN1lpY1ErZDZvdFhTc0lTelJBZnlVV2sza2lvS25BM1gvVTlaT2tQQXBadnplTG81a21zS1RySituenRBL1YvTFJGdk4yNWxyN0thZU9vcFBhcDVybGJaMDJUdU82cXFLNnU0ZHl4QjJzM2grbTk2UWthT1NyYUJuRmUwN29ZaTF5THd3RjR0dkpaK2kva0tOZW9hVmcrV0t3blhwdXpYRlhuK2t2Y3EvZ3o5M2dlbzFpYUZ6UThJMHJjam5KeTdFRURjRElDR3hKUWZZdm01SWlCRzhQbkpxZEtIRFd5UDZZRzJzRnIyUnlRYXJ4Uy9UUkpLNEx2c3gxb2FuVDNnOWxxZkp5dGRITlNoczJwajVXb1ZCZCtrcmRSTW5PcmhIa1Z1ZEo5N2ZUb3Z1NTZqNTVyOTM5UHo1R0MzOU5uakxMWWVmOXZKNkVmQjFGWnZWS0U5NEQ5UEQ4Zi9hWTVtRlQzandYTjVwblJUdjFHMUpVeGRLekhKWHA5dzVqNUxYWWhEbzV3MDB5NUJtNmdodHNpVFdIR1Exckp2dUMwM3hrZHdLT25SQWV0YUQxbSt0S29VRHZ6aG82eTBMbWU1ZkhHT2MxcUp6dXpRcTRGTXlTNTViSVltNXpYbHdQT1JxWTFhbysrNUFNdTZjSFU4UDYrMUx1NzhtQzRwYmtnem84dmM0RHFZSTl1MUM4ZXFjLzB6TXREMUxXWkhuanV1ekRkNmt1ZTgrRS9TQ09kUDZPbFN6K3IwUG00OU1hVDFtTkpEVWJueEI3d3hFaE5UbkZPZ0kzcXJYYU1TNWg5Qm9TZ1RoSzZ6WE1TQTBodEFicExvbVo4WUQ3emdkVXpjRkllZTI0QXh2WVhuRWRVbzhWUjI0VzhoODlmTy9vSTBFREJSbmt2K3hQWHJvZ2Z2WTRWVTFydjUvZVlyQWZaSlB0d3dHcDlrK3d0enZ1TXFtQXlXVC9oOE9nOHJpcnZ2MmFlQXhnMS8rUGgxeVY1WW9ndHdMWlZlZjdrL05seVhlUjVUYjJGejJnZDNQUjVnVjdKQkxEb1ZET0xhcTJDZjFRY3JWeW9qYzBvSUsrSkE2RXQ1WE4rMzNwVjViTXlMUytxcDRXYlFlUXZjLzZ3ZThjTy95STVCSTdSQjlOZ3I3NmVTdnJEOHRrV2tPOWs5eXZndGE5aS9kaVAyeXJNSE9tTWZlczBLVmJWV2FNdEp2ZG5tWGxnc0RrZncydWR0MDQ4ZXZqK3lMN1BZTVQ4ZEwvMnZWYm5vNlBxT3psM3dzSW5tUFlKNE5sbjkzRlhKVDVjK3dBL3ZIWkozMjJ6NFZySy9WeTUyQnV2NVRjbkVaN25jbWJ1Y2JEMkUzNzl4c1hjL2xTYUsxL3ljSGcrazNsRTNzK1hQNDB0cllaNVp4ajFlY25mVUwzL2gyZzFTSGtXeVUzZUhzUHgzdUdtMmFqUFV5YTExZVNDWXd0YURURnVJcWJSSURocXA4QWE3RHpiM0FoUHBrS2Qwb3pmZ0JOdGg5WFcyclg3d2dQdDM4YTlwWnF6ZGZ2V29GTUxtckJVMzYzcEdUL0F2NEhwaUZidDhWWG9PVFdFRG9aYm9udkhkSFpmSDlGanF1R3p5L1NkVUVtY3FkR2psekgwZGYxZUsrSHZMMzMxSGpSYitLMEpWRGFYWUg2cjgwLzZ0TTdGNzV5c0h4MjlHMUhLTUtncVZzOEt6UDdZL0tqYTNubXUzaXV1V3dzYWVsb2xkNjE1dGtmdlBTM0VNY1hrZnFiK21kamh5YkZhSzhjYTdLaVdFZE5GSWZXMURUaHV0aWF6ZTgvOGJpdWQ2OWc0SHdQd3FLWmV5MndPc3ZiamRyUEcyYjdFYWh0MGJzdHlIYy9lZnVvK3pLbkhjY1pYcHYvUGNiR3hCZHl5Tk9qdzlUWFBOR0Y3RDg1aHErRllJTjdEWjYweVd5dXRCUjZuRWZUTGZJUnoyT1hjbkNweHJDZXFwYjRvOCttKzJUTjZRR3lycEMxUnluOHJtNDg3bEhleHh5VFdUVThMcjRmMmp2VzBwN3hBZlltaHA0bjIyTktUKzdyTUZaN2pmVjMxMXlxY1ovT2pqRWRVeEhYK29rOXJvWC9MYlEvWFMrMFUyaGR1M2Z3Y1Z4aDZtVThOR0tHUXhPVWQ5VmE1d2lmZjkwSWw1MFF6T1ByeFpJb0JVNDVXcktkTzQxS00wc0E2Tjc3cUJWdk41NVhPaFdwNDQxSjhSTTlVc0tXRWZoeDl6K3Vnc0o3T21tbWdTdm9Xb0IxUDZ3M0s4YmpQVlZ1Nmxudk10RE80L2hSb014MGNOZHE1WDFuem4vQzJGZjYxU0dCdVFiL2ZqeWRwcGhHWTE0R1h2M3UvRjRUKy9UaWE2ZVBSR2RTOWVjckpqeUZQTE5RbEFmMTdwby96b0RqL2dWWGxoQTNVY0sxSm1iYlRyOFNGWkRPbm1yWENSSnFCNVhvWTRCdDNkejdCWnd3YnJKNVhma2svS2xDcHhtUFEwUnFPdGVkNUVLd1Q2dGtXTlg3UEhuN1BIbjdQSG43UEhuN1BIbjdQSG43UEhuN1BIdjUxc3dkVW9rOS9JMmNDUG1PcHIrbU9jakhNVGQvb3lqNW9SM2RSb1Y5cG5FbmVtd2FaTGdPTlY4QkROemNQekplNFJ1aG45bW1IK3hpSytySExzU1hkQmNPL0NLOURoanM2a1RqdGtyMTlxcVFkeFRpdnBLWVlQLzQ4NzVtSGgrZEZvQ1dCZHA3VnFwSWIxZUtRZkVJdnJjYmVZL3FsSlRNV2NzOUtQSXBnTmdVOW1zZjA1aExYMGtGanVmNXNnYjVPMnE5d1AxeUluV09taFVIOVhGM3JuSExmTEthUlVYbXZzbDRhMXh4ZU9HcDdqNjJJYVJzeGpDSFhsNzJzOTZlQU05ekN6OHBxS2F2RnREMGVOSytCMkE5ZWpRL0M0VWY3aDEycmtuN2tkWHdXdXBQTDAyTE92eC9UM1pUcjNXeU9NdWQ5L21wNGJjYURZL3FJbEN1V2FaaG4vWS9TdXJaYXJLcWdyYlNYenAzWFQrKzFIa3BkYTlLNXE1TjF2YitRcjZMVkdIeWdvMVRvYnhqNnlqWGFWRHN4SG1jZU5yYndERmlTSE01THVPY0FQS3ZYQ3JrYXFVK09lTmsrNE9ZazhoT1k0YTFKclIrb2VtdW9ubmY0WGg1WHJydFVVWWU1UkFlcTZENFgvdTZLaDZvNjFubnJHdm90UGFtOFp5enp5M1pBMTBoUi9LYlFLdWpPb3RFQ0cvclN0VTYwNzJpUEY5aHFwMEhudVRIcWFCOGVXVGVXQ2ZXaHlLV3BidlcxUGhmRGdUdFRiZWVDLy8zRnVjUDlab1hQTEdvNEZ2Z0ZNMi9wMXQ2eEp5UWVwNitkZ1BybVIza085bnY2dkJ1bFlUdlByeDZ2WDlrNXdudnliMHV0NGE4UjZ3Vm9FSGVaNzIvKzU5WWc0MkhJdVJEWENFZzNpL2RtNC9YYmYvM3QvMzFiZS9IN3QzOTg4MzhHdXo5Mjd6K1BTLzg5KzhmZlUrOTl2Zjk1aVArKzNQemY3V2EzWC94ODMzay8vWEI1Zk4vOVBmSGk2TnZmdmdYZTN2djJqMi9EYVdQZmlmV1Rod1NTbWF5WWsyY0I4dUFBMFdrOU9uaHBtQTdqNkRoc091ZE9ERzQvMy90ZHhpQkIyWVI3WXFEWXMxck01V0dicWR2QVR0V29JK1hsU3NsMzV2ZXVpZzdER0JqSnk4Q0tkcUNRRE84dGZjYWVjeHArOU5QaHgvT3JVUGlVWGFkVkhtVlFPbHh6bEQvNTl6WjByUmE1ODN0eXpjNGFXTGh3dDkzbTRFaXl5NHdWY09Qdmw4K2NuY21lRUZNdVhXcGo4ZDZOaXdobm5MZCtjeks4LzNkbzVOazg4OWRPdUljU3h6cDlsOTJwUmRUbWJIUmdld1FLTnZUazl2Y203NjJsanRxRzZnSVlCYlo1Y2l5VFR0ZDcvRjV5NS9YR2xiTVBUQjNzd1F1ZG9tWU83Y09wOWs5ZmJSL201RG0rYkJaRGVnOFBJbnFLVEVvOGw5bVZnK2VkRStYZXRja0pHQmpSNGRKaGtYVzVGcE03djc5VENlLzd4amJGYW12czJLRE1jT0FLSHNNWUZBZG1nV1YrdUxhWnVtdTBHOXZqcS9jRHQ0TWJyZ1g4L1dUVm9xdnZsRk5iTWtuR21Da2IyR2JEc1pTVHVFKzB5dnplNytwcjZiN3lFd0NVeTlpNjRmZGFIVm42empmQ2NDUWlrYmx4TFNYTVRoUmdnaDNHU0J1Z0QzUG1xR0dFclc3dXhDNmYxTjFjNzdLN2J0ZzNKbHNmT2xMdDVKMHlkOWo5MGxMV2xiZkg4OVBDamFNZE9YRkJIUnljdDJrbHpOQU1FVmNZbDAvbkM3WHhwaDlIRGJpR1BiN29xdENUM1NPblNSTTFNTjFEUEl2aTdKOUR2enVKc0lHb2VoRW9rOVAvY3dkcGp5SldNb2IyNVdlVVQrdkNxbFlMZlNNcVlKMVVWUjNUdEhrM2txYndUTmtvVXhyZyt4c2NzZGd6NXRYL0ZxWmZOa3k4SXJ5ZWhFeDVpendqVUpGbWsvR2IxZE9jbm15Sm4waUtRK1I1eENqaHJ0aXUydHEreDJqRkhHZjJEbnl1SDVjZGd5MWVDNllnWTNoUlIrVmI3d3NLVHIxQnhKd0hGYnlHYWVJYXg5RjNxSkNZd3RMTlRMYXJVQmFPMVlweHVsbDR2VW5ENzQyK0Q1UDIyclBIMmZtbW1rZHNLUXFPbzhiN3RNMFV2S05sWUUrTy9ucDBkQTJrdXRicDZLdlJlbWl4ZFE4ZGY1UzQwM2JvRzZzOXV4Y0gzb25GMXZpRHhIREdpRTd2Wm1KM3N1dDd6b1JWcCtsVDhucW1rQ2plSXhHTU9ua2RjUGZxcUs4UDlMbENLMFg2dWVkODNmQzFRWDUzSXIrSDgvR21PajJOKzVDeFVSV3BMWTdkU0ZMVVNyRGFZR3NDSFZ6bXJDM1kzRWJFVk52UWtsU29kTTNTaXBoTzVtNis1NHRqdFlSYVZXRFRHSGxiQlVRYjRHVk9KZXZtZXA5WjBBMGpuLzM0dHRRMlFXOXk4dFBOY2FnRzI2RFQrdm5XRzFGWEZsSkoyK2pnMlpNV3JLTTFPWE1HQ25XTWFLOWMyNDF3cDUxNmxyOW41M21EeEJCd3RGTDFremRWeUhwVHlmMkUvQ2hwN2QwT25lVDVpUUo1eG5YVlhWSU5HTmxaY3lQV0ZDTmhlbGx1Vk9aS3o2ZlZjOHJTbzlOV1FOb0t0Yy9JdFFETlNTZXFndmxIMXdDNElZbks5UHBabGJQNnlwVkliaWpTQ0dVUnljV0FuTGVTOG9hNXcwMjBtc1Y2QTc1ZjExK011WXZCOGl1b25YTEdYaEZEdEc5RUs3cE8zQzFqNjRuemVLN29JL242WEVISE05bzd0OEJ4L2l2VDcrcXN5L1lPazl6b1FaMFhwMG52OVdQUTBSV24yOVhSRGx1bmlhYUJkUzVUR3E3OGZkbTB1Q1lDbms2L2FXZlJqQUxLRmhic3ptRU1ibWtKVExFU1dhRUI0dkFXVy9yNlVlb1hGWnlNcWwrckdSektwcEhWMGM2NWFlNS9wZ01xZEVCSVBJZmNTM1ltNHM5djVWcFBnRklBaEhWVGRMSEVIbjR2VVZYRU51UmxjSDVpbzkxMDdmNnUzek1WUjEyQVF5aTI5Q2RibGQyeVdtbWx6bUY1NS93a0pxa2ZuMkVSd0VRVjRyaG5tUXJyWml1ZWRXNTQxdE9oMzQzWU9ZVDJmbS9TWXNxZU84OGFmRHpJcWZGME5RbWVmZlo3aUltMGpIYmswK1dqVU5IT0ZLNlNJWFNRekUzSitxczRSYTdUbFkvSW1idWZ6dXU2NGYzaXFYRitra256VkxqMkkxUzB2dTVpTnB3eUpNM2lLd29idVo1SERlV0YzT3Nvc2ltRldxaUQ1dVp3Z3NiVXdTVC9zK084cTgrbm5hZkZ4Tkkvdk9keTVDTGRiOTJGYTBRay9wQjhyd1ZxbXlTUDZHZ3BUbkl1VWVDSTZhdGhTTlVTN2sxUUw1Vmw1K2ZSRjlRNmJxa2ZranJTczFoTmZQOHN5SGUyNVc0MitSN3BhSUhRWUNSMW9wZUJaZjUwN1RGVEdhWXVhaHpCQk1xZnh2MDE3YS9SRHI2TGluYnVNdCtkWnM4SkZFREhVOFhqaXA3RHFCME83YTAyUkV3cGRMazRXa25qWUtkSy91Zko2cC9EOU1kcWtOeENJMmtSamljbnJFYUhvTHFLaXk1ZUk2czVrUHVScVhYTlJvblk3eHg5dlhJdE53eXNNOFRxdS91MHErOGRlM3ZFUzNLTmUxTVVKWHp2Wm1yQzVxeWJmRjdocFBiVTQ0SVJ5SlQ2eVg2bTV5dFh5b2Rha3A1VllTUG9hV2xmUjlNWlV6TUhWWDdEVEZ3Vy94eFE2eWQvMjEyQTYyY0JlcXhvdmJEZXh4OXZ5eDlIUzJrOS81bU1qbjI5OGZPMTA4YjI2dm1QZnFLQit1dWc0Mjl2M1RPZk1jOEtuVjlxcVk5emxhakpHNTBNTVVWSW95dFliaEEzMkJraC93MjRVMDI1K2p2OEhwUlErMTNkbml0dGJkd3c5YmxpL2pWdElOY0dSU0hvTzJwSU1mK2FOOURMZklYbWRrTi9HVGZRYks2MGh4UEVWRW51eDdjalBjTmFJVGJPTGZZKzA4azhHTXdhVHp2Mi85a0VtYlBwdlAxbUs1TS9wdzMweHQ3M3c1bTJQdnoxbUROMXVhUDVIcXNDelV3ZHBUbTc3MDVzdTFBV1Rzelo2UFhYTzMxV1VnTVNNYjA2SXlGVFlicFZoOU4rVkRZTHllcHZuZ2NGSks5WlV1ZncrNHphNEs3Nlo3WHZKU1ozMWIrWFlPTmxyRkZ6K3g3TERnUlpuVDZRR0hoZlVhQXFSU05VWTNQbCt3bWluMHh5NlZ4dWRYQXR0S3Jvakx0M3JDM0p1d1ZUN05QZnM1aDV0Kzhib3JmemVpUDNJamxSZzdwMzNYU2ozNU02MldrT29xQjdHK1UzbEpnaHRTYnJoV3J4Qlk3ekdXc2xwOUlrTVp1Z1Z3cVQ4MXd2N1VUck5rTlBiOVplRW52cytsbFVZS3R3SkZadlZEbi9IRE4wVWI2RzVUT0I1L1BvSlhPWDk1UFRBc2VvNlFJQ21yS0lIdWlXeTFDQjJqU3dhQjZNMVZZa0tUNnptWVgrazV6WFYraW9SV0V0V0lIbHcyYmZOcUFVSXJlck45NytHN3NXemZLT1JFeVpXbGZJUFdOTXN0aXhvaDMwdS8relhRVTNwVXBxdDkzRjZWNlFGWWhaemlJNWxvR2pRL2thK3B3TEJiaTQvOXZYVVRVa1o3a1RhWU1yUUplcDlJTlN1anluL3h6S1d1UUJvYjhlaERkN1pZYTV3MDJ6OEI3Zm1qUHcxOUExSWJtblNlYy9uU1ZySjVobE5nZGJwcExBRlludjk4QUw1aWIxRlZrcTVVS3hady9TUUlmNUt6bkxRZG5ndm9MTmpSNUVIQ1YrY3pMbGZVbFFOcGp6KzBQUjZvNDkySkg0R1hRMFVVdkMvSjNrL3hRQlZqQm5JUFgxSU1wWUE3Zk90MC9zaFVxem5ac1lrc3IzQnJBbHVxbUFtMTNUakFQcmZLSHl3OTBBSnhGbFFLTVBSeVd4MTFYd0RVeks5ZmVORGt3SjZGNCtYSXNCV2lWR1VYZkRRSnRWN3lHTXdIMnhvWSt1SEJESmRjZ2F0TTZDcWZzZTYxelZOSFV0ZEJEMTRyaThUelZjYXByTUxxRXE5aU53UnJ0Z1NpeGNxMFZ5WGNGdUx1aFRWZGxIZThkcWJWMlNTMWUvTDZaNERaL3BHMVRsM20raVBlMnZCSlQxTHFrblFEenBUU0t5ZjhyaUNlQnhwdHAzeDVvZnZMVUpqbXpDd2IwczFwVHVqNktaODkxelk4OW0wYStsMStreHQ3bVh6U0xvRFJUKy9DWDArTVhQMFZMR1pyd3R0Zi96MTNqei8zMFNaZWxIaDkzKy9lZi9IcFFscjdJR3Z4cGwrUUVvRHJXZHlCbjFFRllwT3BBbml0a1RaV2laeGR4b3A0RVJKSzV0dnVSMXR6WHd6WmtXL04zTWlFUzE1QnRueFkvMTNiM3Z6Zkc3SlBJRjFqbjBQellMUDd0bVR2UGJWODBqN0k2dTFMMkNqa1ZXRWJQbnRhZllkT3A1NUZqbk1kbE41RHBqRlRvRVVzZXhzWUJkR2tFSCtidnN4NWpUU1lwQkIrMGF5V2kxVnplUWhSZFI2LzU3WEdaby9McnppNS9YUjJKZSt6aGxuNWxWR3ZVL3QreTN5VFFidUs4dmVVNzZQdU1VaWZXdXVUZStoNHp3NUo4citOQkRUS3FIV1pkSEk0cCtrNm9UM05RaXZOTEhVK1NrOHl0azVtMk9hWWEwekNOV0NsRWZ2eEdKdnhHSnZ4R0p2eEdKLzBzUWlXNnNLN2czL3Q3djdkc1ZFSXZkVEpzZnpYd0RmY2dlQks1dFFtZVpjVzh5ZjZ0QzNjRXEzZEpyejRxSGFHVjFiM2hoR09jbzZJM3lHa1kwQjl6aU5Zcm9aRG84QmptZHRpNUhERzNKYXpQUCtFSGtHKzBFcmdmZDVEYUpsVWQvcVIxY080ajg1ZE1DTWYxQjFxV0dzN05BTDBueXhKWDU1L3JKTjg1YjZuM1cycjFQZWJXaU4vckcrZWczUnhWUkFYMWxkUHA4dGNxMFdTdFg3RVcrNEdONkxlSHB4bUxMazBjbkVPdmJQanovUDN0djE1Mm8wcTRMLzVkNXZNWjZBR1B2ZG8yeEQ0SVIxQ2pkWWl3K1R2YWdJRk9NWUp5dHFMREgvdS92cUx1cW9EREtoN0hubXM5NmM5WnRGTEdvdWordis3b0tQVmh4ejQwN1U0Z2YvRmlUY0dlMHhKM1JqaUdaRE5lS1NGd2J3VG51SHo5K0QrVVZyZUpEWlh5akR5eWI3a1lVOVVuaVJxWlpkd2NFYUFNRVlPTm5lZjhPNTkrTEFtcFNsZVNWNHZ2WUNWYWhCbFNIdHNLVXN3am16Z1BReXZ3d29RUHhobWQxWmR4QkdhdTg4TW9KYVBzWHlMcG9nMk02VTA0bmVlaStwMmlYZ3NlWWNUZ25vMEV2d2NOMUJjZmV4N3hzTkRSa2Y4aTRUKyt3RjVzaHFLNmlzU08vUStJVHJsdEsvTWMwKzdINmZwaEY2R2t1b1FYVnhDcS9OcEZWRlEyV3lXaUF3bm9VVzFGNVl2SCttdXczaC9pdHpSclcyYk5udTlIUU9JajU5RWczU015Y2VWUnJmQnRVY3lZM1JsUzE3NlRjaXByNSt4RldsK2VDTllua0tYNjYzTmdiK2h4aDNuYzkyRnN3OHlzVEcvTm5DWGsxZjMrZnlMdjlKUHJlSzcrKzJ6NnZ2bDlGMWVRY0x5em1iTWtmOFduRVZVMjNqMXhUeFpiMkRTc1B5MFZXamFJOFE2ZkkwNWZSODUxUTBiZWk5WGk5cU9CMVhYRmVyWEZFOTBvb0JjTkhRRDZ5WEV6WVh6Uk9janJqaUdtNGhuaElmUEdvbHJ2SW1hdW53S3BIWHY5T3hCWkhUQVE2eXdIckVOWnNUNEJtdVQ1N2JxbEJLUEY4Z2ZxRjhCQ2thdXpZSStyTExtbWFYZXJXMVBDUkVkdm42bHJYVHgvZjNmNmF4SkNSYSsyelVUL3NQRlBPOUQzNHJ1RjArYXhMMjJyTmdqTzA0RC9kL3MzVkpMRGtsV3VQb0g1QzErRzREQlFVZVJBampwYlk2aVdCSG1ZY0dUN1N0YXlXcitkcGVuVDd4K1dQb1EvWE1HTHBkbnNaN1U0azFySXlya052ZGpDU3JxQk1INFZKWlZQRzlSb1BzV09qWGZEMHZwejJIN05SLzMzNXZIcjhxeVVDUFk5N09GTFo2WXdQR0xRR0lCWm5ITUxVdjdneGNLYVFPSGpuRHFlN2tSN1Y4WndqTkdobEowL1R0K1UvM0U2MlhLTmljcVRXVGpaOWppVHVKcytNcklOcm5lSkpMSWVCYnJ5Nzl2UjlMSGZ4WlA3K3Iwbi9EUG1jTHBmUDhtNy8vUFo5TnluNWIrblhzNzJUL3B3WHZCMFhFWTBDT3JXbFg2NUF2ZWExeXdKTnl4QVJsTk9XSWRBRVhYQ0dvcVB2NmFnaDFNQ1VTUEpZUHUwcHFFdjhOSktOUDJjTDQ4bEV4b3N0N1RVTDljWW1td0tjb2VERmxnMXRKbzgxcEpVUnNteFNzQ1ltTFdJcVBGeXo2NDAxVTRwK3ZxeU8rZlVYc2pGK2ticC9va0Z2WWk0ZVdFeG1BT05CMEsvSU1WbXN3blJqMjV5ZjZ5alluR1BVQlAyTUh5djFWZUJ0ZWJkU0tTbnl4cTJRUTY3L05YNzh1M2lSeXZsRWhZNXJKVEt4OGRTVmJoejhZYVJDVjloVzI2QlpTcCtEdUdJNDVsT29NZE5HWHpwSzcvZzZWNEVEa1BMTVFiZWNUV2pSM291dk5FSmxWSEtrWXl0S1BFdVc4Y3Y3Y3ZvWkhuVzZIb1BMZGNuS3RZRFBrQmpDVXlocUhWdlJ4cy96UXZLZTlWbU5qZmNkdWxHUWxuUkNyKzkzbWk5L0tpL202K0RFdlFQV1VYaFJnMEhuVEJpOVpLSDNkcDVsZEN2V0kvZkRwbzRBeFhpUG1obTcxaFlyM1JsV1RsdW5zMTQ2dG5yRU9pRGtSUlNNVU5za1BweXhkbGd6RmdQUjUwRDU4NzRURzNRZzYrNnZ5bXMrMHFqL0lyR3JZMFhKcEEvb2h5VlpvMXhML2JwL1lMVnFXUHRrTkZSM0R0d1AxRSt5UU84ZGdhTVhwbTBwb3N2VDBmN3F2cmU2WkM5ZnJTZFZyL1BqZnFTUk9GL2I0azlwR0Jmcjc4Yzk2QW0wMG5VWUNIdG9PRDVBUDRyMjh6Z3pRSWczYStGN0hrclBTOUJ1cUpoV3AzMCtkZzErdG5hakllUTRPOHJpa2s4OFM1amtJTUNiV0lOYzBjY0hySndpeDdyWW55bDBxRnBNUXdsNjZPY2F1NWYwanRQQTZtWWpIZTE4QlpHOWZsMlhyQ2wvYXRsbnRKM1VGRCtiMTdHZHdrZERMc2FtRzRUM1VMYXB1dWRJMTZ6UXppQXh6R2lJVW0vK0ZTUDhQdCtmODljM1J5VnliUzVhRTQ0OUs1RDlRdGVyc0lFbFJCNWx0M0x0YVY0bnZsNzdhbGMvL3FTK0J2a05HV2hkYll5Zk9ENTEyK3AvbjM4ZThEcTAzL2JEdGMwTzdveC9jZjg1R3BvSG1HYmp2aHNaNWt0TmZZUFl3MFdNMWw3QlJSbTZ1Z3g5T2RZYmczODdTaS94TzJnUEdDeld0eE43UkxCK01HM1dhT0s3WHNOTE40NUJ5OG4ybWF3aW9iLzZ0TkNJYjQzMndNcWxPRXZndnUyZlkxbDZLZkZsYnRXZVliVkp2REVrcWlINHNKeFJ2MExqRXNpTFVNb21FaEtzZEtNMmRhRHBpL052VUxmVTlyaURra0NvODR5ZUZzZXBMc0VlbWk1dnJ6cythK1VhRG43cGZXZi8vbVdsWGZhNi9MK204MlAyNTN4ZFdkc0I3VUtybTlYWHZTN3EzeFdmWlZORHhBNVNIQVhreDFVYU1IVjFHbnAraCtUTXlJQ1NkZnZxQVJQYlJ2c25JU0N4NGZVSGNpYjN1QU85THpZdFpCNDRTOXhJTjFQY2VhelRJcW5tMnEzbGY3M28xNVRwOFk0VE5aYjJNR2ZUVktNYW51ODhwN0RIcVdPdlc1MEI0T0x0eS9uVVJhRDM5cDQxcldDL0FkeGhBa2pkZHZaNm5Oc0lZQW5NcDB4bGJJMUpQbkJ3VjRBN0l2WTY5Rk9HWnlod0pYWFBOQnM5RFhaZ3M1NUdWTGVDMlM2S25UaHRIWVhHdFUyMWMwbXVPczFHZFgyN0xiYlIvc2Zxc2Z0alZtblh0amlPOW9FbGZSczlEWnJZTk1EQnVVcUZkb0YrRzh0SlZkNUg4OXdhSFEyU1g4ZW9VM0hldjhGN1NQN1ZRVEI5RytqYWh1RWt4ak41VVdLMGNmWEYzaHdzZG55eS9seXpvMkJBcXVIYUZxNDVvM3pQYXhmMUJ1YThpOURBMmYvb2Y5aFRzQTluS2Y4NzVYWm52cjZNLzJCOUVvN044VlAxRFhmVTdmVUpqc3Myd25oc2g2T1l6V1hQUnJ1OW5YWWZ6M3FjNnp2cE9VZlk2cVd2TGZmUWkwVnNNTENKOEpoaTcxb3k5TVNieEJVMS9tRHVXaVpvMUloeHhmbXpvOW8wYkMrV05TNjNmdnFZbXNxNlZlMy8zNkRuQkxxdDRqNDNYZ2JwaTdXbXZhSkJzUDFNM1g0NkI5WVN4bFFTNGtra1k5NDMveW52RFZNMkErL2xlMldNMFFCYjlIRXYwYm83Mkg2SE10RklKYmJaZVpCeE5vSTh6ODBaS25weEhlT1h5QlpML01wTUNVTWNCeEEvZUZRTDZvaDE3YTNBaGpYV0l6L0RiY3lPbGRPaGRLbzVKYi9aQml6VU5ualdkdnZmbWRPQ1hoalh3cXBoUjJ1RlkySnhtM0J0T3IxdG9kUlZRRU1qeVd1c0ZETmFNQzdjb3R0TnNZN0VKeDQ0RnRqVHRUVG9COWxvNklaNGlDTHliT2UxZFE1Nm5taXNDRmpNRUhMZE1xNGd1WXRlVVA5eCtkcVhmd1Vrdm9tN1VhQ2piTUp3MWY3R2pTWTJTanlsZXdpVWg3MGJSeEhXemF6TVNmOTdOTUVMSmd6M2dJZUluRDFtVjlTSXJ2RlZtOXNnQnRPR1hxc3pNMUR1NHNjdXJyVWJZajFhVTJ4Wk42dlRoNzdHRXNRWlF3cHRpVWQ1K3FRYUhtQWNIay9UZjREZHphZnJGc2JPc1kyMnNma0xaMWFaVWMzeUluOGZpak1hK2V6TEJsZ3djcVlvK3AydDh2cTNSZGJPVnJJK3NyYmJUK0s4SnZqWG1mYkRQMFJMcG9pYmcrSzFpM2ppRnRpUXp1UnRsRXhmQnNsb0VNVjViWjFxRW1hdVBkc0JLOVVHSlpqT2NwVHEycDZDSW44NHBZeTZBcE5NaS9nb20vN3o0eU5CLzd5SWthWXZmbUxRczhyWGNGZkNsTTFxZGJlT2ZveGl6MTUrQm92RGNCRGw4dzBhSnAwS1RFNnpXdkxCMVN0MG1ITXNXY0U0ZTQ4ZUljd3QwaHd4dis2b0gwTGZqdGVHL1BUam5uK0dlUzVhVzM2R2ZVd3g4bjdPN2g5bFpYWXhHdDlDL2NvZUo0NTFwSjhqNjcyWlVpMHVPM2gzYlhMdDY3N25QTzV6OVY0RU5jbE8zaXVuaWhCOVZjYnhLU0oyRUY1ZjBKNHgxNSs5dFcrSWVmMys4U29qWmVqcXZXTncvZTlGNyt2eDl0NmlMMmludTdhN2JjbFVOYnVzOHc0MWxoQ3d6elErMjdoV04rSzkzK0k3WnpRbmZLeVlTd0YydVJ6VG50QzlaRnlaMTJxaHAxK3F3VHgrUm5NL1owKy9qODYreUh3UTdmRHdnem9HOGJlVThhTXZuRFdSdWVRaWkvdVI5VzZndDVmZ1ZJM2MySVU1UGNkeVlZYVYxak1lbGk5S2QxZWhKWDl4L3RYdm9DT2ZTYXBnWWJpdjNub0Y4NzFRaTJENlZubjlLTC8yR0dLYk1odHFrL3p4YkU3aGYwUy84MjVhOE9XOG1USHBrRHhObFozNHRQV1ZwVENqUWpFME9FWWszMXJYOVpYY0Q2d1g2aG9EeGdmaUhxNzFTV2N3S041REFteEtuck5BUC9RQWMyMnRaakNjN0Q3MXRUS21yT1hlSHBSWThtaGNtVTJ6OThORUdxT1p0TmNRell2UFh1dk5ac2djVFZhcTVqUmhwUDZ0Yk1IL3h2TUl3Mm1KRFJhd3R4djA1b0VHUGV3MW1JdlAyVWpwV1g3L1JDNUluNk84TDJGbmdURzRqSm45NjduZmc3bVhuOVlabG5iK2ZoQTE4RzVpRTY3UU12YjEzaFp2WnNXWnArdVQ1emFMYk1wMTkxS3VHcFhua25YekJQWjBPYlBrOERYdUpTTnQyaXFmdk00dS9NK3BJOXpLTmx5dnRWelBSbHlibjhUMGZuN1MvZmM2ZS9yK05rblY0RGxkOG5tWHBUMS8zOWJzTGNxbzNqSnZmcUVxRW9JZm9acmRvbWE3MkV1K1lXN3F2SSt6NGZQUnJmYlkyL1EralAxTjJKdHY3ZDE5R2l0R2NaajBPZXlqVjNJbVVmQlNabWlPL3B3dkdDNklzeTB2akxtSnpETG12WUszNDUvRzV2eHZWNk9xMTA3K1dKK2lPdFg1ZWNodE9ld0grRnRKR1dwQ2NSMXpjejFkVHJOcDltUFdqTkh5ZzkwWHp5RGtJeC9qOHFZOStYcjJ4SXZ4aGpSOS9JZG9LL2VsNVRVbHpRL01tNktkK01UOHVxL3N0NzdtUm40Y3hhOTNZb3YzbE9pSVlwUjZsdHNWZUM3Mm5oV2tYTlVpeHdVemZDTEZDaGQxb0ZJTlR1a2xHSlFxUzR5YnJMZmJTd0JYTmxmUllyM21QWGcrcDhQNmU2ZDFSUXgrMWh0V3lmcnZNT1FQcmd3ekVLRC9MaCtDbkEzWjNicldhVDNTdFpqaSsybVBXL2g5REs5QThwcUNNME9jSzNnZHppZythV2dlY0hvNzVybjJHZDlRVHoyUGU3RmlnaFkzN3RCNUVzYnNuZkhYSnZFMXZDdVBaeDgzSXlzTS9UVGtjZTNCMVJmYjBmRDB2WWczZW10My9oaituRDl1eGdxOTdqajFsMzhPajB0UDE3Sm45ajVXRzl5T2orOTF0Vi95SGFXNllINUc3YW40ZWxKN2xuaHMxUGREOFY3b1BhL2hIamsrRDlhcVAraU4rdjVHK0k3Tk9GVy8vOWxYM3gxNytzN2VXOVRyK3VzTE1XYzVWaFFZM2Qrb0NpdGdURmQweG1LMkRKUXdLdWJRZUcrY1lsRW9qeHBhL3hEczk1VjZETzJoY3R4RVVXTnEvbXczZWIyS1BsK29MNFVIckpzdkgvN2VkMkwrL0l2Zjk5ajdlY1cya0hPOG9HdVgvNDd6ZlZESjNzNXIzY3RxcG5WVFFRbnRPVlBmK05FL1hKaXI1bHc4dEo0V2lsZ1VYL25PN2RLdm5MTkh4Q1Z5L3A0KytWdzNDbzRYOTJEZTd3WU1xVzdJL21ZTWZGZE9qR0txMWdpY1Y3d1dDUFVQSEJ0YmZBbVAzV0Eyd2JITU5Ya3VWM3N1RitwdHJtN0MzS2xRYnh1OXlNYmlSNlQrWEVSQ2ZLbUxLbVVQUlF5MlVzY1ZLbVJiWHBQM0ljOEd6RmhJNTEyTEdRNmh0d1hjUmJoalFDNDZaL2E5ZWk2aEVUTnM2QS9WbldkZFZEZTRoUitLK2dockppbzBmK2lOOEh5bmF2MUdqSitDOHAzeEdpOVNYSHZjRGZTUTg3V1J2U2pVTXd6QWxNTWNsdjJZakFhc24xU2hSdW5ZbEEvQVVYcXBxNk0xdVE2SjhVaWM2T21veTdDNXVlMWhOYUtRNUxDT2Jid0RCMG9NZFRyeTNiOUl6UDc2MlRrYTNRaDlYVnQ1MW1sYnh5MXpFUWV2YUVmSEdtOHg4SHJtK0dJYVErU1kvWEVtUEFlNm42NHBUWlMvajloKzVvTmdMbkROOGhUWXo2OFdBanVBOWVxNXl6WVk1RFoxamFZNFlmQjVyZkdBMEFzVWxDdURkNXhDUFNDcjUyMHI4NjhFbGxSYnM2dnVZemJycCtYeGVPSEQ3Nk9LeWJGbUxmZm1TNDVSS3lsTDhuUEt6elQxLzFUbGx5bS9ISmNjdzFTZFUrUitNQVd1NFR2c3Y0OXpoK3grTldJclVPb0Nqa2pkTW13VjR6QURYcUFWNCt6Y2ZveHBnbnFlakZKL0dIS0RrV3VkOXNYNVdrQk15UldwUEtoVmhCSFc1VG5zMFhOKzFrOXdXTlZ4Y242dXZ0MUNZZVBHYXdkV3RLNTd6cTB4SHMzeVpTR3VCNjd0bW51dDVuSzdCWi9YMkNaMnhrZFAxMXJQemRSajdYdXByNGNoM2t5cHZ4WE9PMWNTY2kwdGhibnJsWm9CVHlielRaNnVLZTVjN1VKdW9IOEhEQXpQdVYzb0N4MUwzQlI4dHByRUQxaVAzbDdua0hjbDFMZjNGTm9QcHZscmpaOGpPZk9YL2ZpeUgxLzJvNkg5OEdNVXQrejl6bDNMRWJDNk4yQ21hL3B0Y0YzS1NTcHdqMEkvbWVZbFFsMGx6OTJvZ3ZGa3Z1Z09KbEpYZlZrc2t2dW9md3ZuM2Y2SHFuL0hLSGJ0Y1lSajZIL3ZIZURvQkE1SmVMNzhiNjZnd0VoeEVHQkQwaHhyVlRkWHFEZ1VwM21XL3dtelI4VG15WFZ6bFkzMzhkQU1QUVVsTHgyM2RlK3V2aDhsWEh0RmRSOHU1YjBraGlXNTAxeUtmcGo5M28vWlF0WW1mYTR1Q2IyZFBNOHNjQjZMWldBYjVMb0o3dmc1dm81Y2k4NEdvUWZIa285WVgrUjRKMmV1dmhNN1grdmY5Q0IxTERPaXZZdzgxK1g5cFRYeEFTem5CVTRuSEtNdDR6V3BpZDNKdGJwUjNkeFlyWkplKy8xY3I2d2x2dThPV04vZndxMWI4T2V5dkJ6cW9sdDR4bWVxaHE3VkJWVXNONS83SStmSjNGNVJuT1MvdjA5VlRFM2tBODZQYy9wb3lXc0Q5YnltUGovSE03V2Q0eTl3VUtYK2g4QkpwRGJxcWJYQWlBVVdVbHRqUllZb210a0NUb1FwUjU1eEhZdEtZa3NjZnk4cmFkWDRMLzY4V1QwMnhzcHBoenZCZFp6b0RjcGFMZGVxcFNyYnRUMU8xMm9CZFVJMzhpbFB0RnJ1bzdLY29EUDcyTWVkMWZwOVlvdWd4MEJ5aHJ3dVgyT1QyaXNXdHFpWlhGSmNhN25uZnJkcUcrdEZiM0VjWldRUDM3dG4zU1pXQXJ4UHArVyswdkxQQ2VlU3FaTlJIUUJCRlZsTGNOeVRlQy8zTmRZaXZESFR3SktvcmdWWHo3VHphOWF0RzRrck81NGV3UXhWcmxyYlZ6dFFNK1hLbWYySHorK25hbVhpdkRiSTdXUk5qK0N5RGdaOXo0cmtoZVJadGZCZlcrS0RnTHVpcEVkd3RWZXlvSDF3VGNSdTFLazhrL2dRT0p0ZTU3UzMrNlVaOERkckJwejFHVnJ3R1piN0crVmFjSjd6K1Z5VDR3TUhINGt0eld4UzBWL0QrWXpuYVZkWEM3NUIwYm1hYjFYOGZjUG9oYW55RnBpazRmZ1F4Q2loODZjMHRpWnh2NnRIQ2UwNTltTE9LOC9YZ3A4UjBGZ2FqZzlZUDlFWTNUWVpKK0Q0QVB6MFZrQm5mWVZlNmtnMzNoMnJ1M0VyK1hIVlVLZ0xYZmVSdythNXFMTkJpYXVmSW5kZ3ZEdjJXRUtOWmc0dksyZ0hWbmVOZGJTZUtTR3hvWmVVNUlXNXVGSi9NUXgwYlllVitocVByMGVKbno3Y1VlWGFPT0NOSVdNTHBiVzFzVXJ1cjZ0Y01pSld2VkRQVkU2eTN6RXY4NDkrbVB2UUpKYXJmVGgvazM2dUE3RjdwVFVUaWdrQVRtYm1mNVJJcXVZUGFNczMwM1ErcWNTeEp2bHhiNGQxbExhdnhaYjBLb1ZhVkhEdzQvME9LOXFhN3lkL2c0QVhDdkR3T2tvZDJ6ejRxN3I5MHFaMkF6WGxQZUNWZmtPdGNkU25OZDdmZE8ya2xyZjZrOWRtWE5UMWE5aXlaOXhVU1R6WGVsU2l4SzNKMitwVngzbE5WNmpSMzdGbXl6aXNkcGRzNWozNzdUU25NVlBINm1hc1hybndHdXlEaitjUTFLd1hmcXdseEthUSt4U3d2Q3kzSVdmSmpYQ3NKWTZ5Z0hsWjBXL1dueTJhQnpoMFJyWW1Ecjh0djJsWnJ5cndpZmQ4SmszNklLMW0yVXZyWGxldisxaFRMc2M3b0tVWWdENG5uNUUyMmIvSG9LbklNS2VKcXlQSnRjZDdPaHRXeTYvWFp0MVQxOUxXcjAzWHFKS3J0M1ROckU3ZnFmMTkwajdjeTkyZmFZN1IrZEhjdHJhWS8yalUxNUpLdktKVjc2dnBhZTNQOXVoemhWMm16NzZ1Tmx5WkU0dDdRMHY5V090ZXpvOTZDZGRXdm80OXJPc2hYOEozRmRjdCtIMjZ3RXNPbk56REtlc045QktZUCtpb01BOWQxRDF5ekdYVjNzdFkzc0xtM3FKc05OQm04N2s2TC9RRHI1K0g1bjFocXJhUGh1TVFiNHh0b1pQYzNzN1U5bWtxL05VSDlYK21KUkNjMTlSWHFpVDZLQkkzdTV2eEFjL1ZBd2IrSEs1bENmTzRDZTZZNzY0OVNtcDlrMmErVSs2RjhCQUFKaDltQjk3ZGZJNko1RklveGNNSTZpcE9lUS9RL002YUphTytPcWJQU3hPNVUzN2h1TmZCSzZyWFNQdHFuQ04rd2VkaXhQcWh1aGlzbDVTdlNmU1hWRXVYOFpSQzNiY09IOUMrbnRvMnh5cXc4cjlsdjNEcytwenBDT3VoakMwTnVDQWNpNjZCY0E5TFdpc2pPU2ZscDNGdGNqWlAyVWpYVmpEN1NOZTN0SWNtOVhuYWd2S0ZnSll3bjdNRVhZelhlVzZMNi96aldlMXFtaHFaODNCSFgzVndxRFovNUE2Q0NNY29iYUozZVBOelVjWlVZODR5aDV5REkrZm9BSHdBU2dMT01WSFdZOStVMzMrT1JjN1BPYTNaQWo1N0RGalcwUkFkNjNnUmFQM0hQWlE1eG81THozS1drN2pRSko3RXBUV2l1b3NkbFBxZ24zM3FqcDRHSlA5ZTVicTVnaForeWEvSSt3ZDczcjIyOW5EZEgvUGpwZDlINHpET1lTbm96RmM4S3pvakR2cHAxS2NJdkZrNWpoOXNvQzdXMlNQUTI4ZXgwY1plVk9xeHRORmxhYVhQSXNSSGptM2NVcXVxMVdJU1lrVmF6eU0rZXdPelpVYy83bTM4V051VE5mQ3M2ZEpqYzlJdzUwbldKRFlaeDI5M2syTXUyTFhBNTNNTmNhWEw4Q01QR3ovTmZacmc5eHJzWTAxTnNXTEtqZ0thOTFCdjhuWDA1bG51MWtsTDMwSFhGcmdSdFc2dXlROWNQbVNmQUZhUDZxNlRmUTVZZmpseXJPNFd4MEhHK2laY0d4MW0wdXB3UFNPR1NRaVVNR0tZQkVIck9jZThBLzgrV1VQUTJkWUhTN2VEUW1KN0F4MlJleUorcnBGdmR1ZTVibnloL1UvNXVFUWQ5VHcvYTI3VCtRd2UyUFpjdjkyMTVHTXdYTGUwNllQajlLMldHM0tMMThMOGI1MWVaSG4rVjUyZ0xlUDA1UCtHdnNXZms2ZHQ4QnlWWDZ2bGNHbVoxMTZmaWFxYldjbjF3bk1PQjlHR1R2bzBkaVAyQ2czSE1ySFhacXp0ZkdXeEcyazVmMlhkczRqd0J1M3I3bTB5ZjF6Ujd4alYxcGxHYXpmRVF5TWExVjVUUlRqZUo3Z1RKSGZIMHJSZWE0amRLSzYzRktOR3lXaGdoTmhDdTVtU1kvQzJlS1hHV1BtZXVIWVlZbHZkdWZQdUcxYWt3MHpSOXE1MWVtcUNRZjNBNFZlcHAzRGVsM3Q0TC9NUnlkZjZjdTkyLzZ5SFoxMmJmMS8vTlVuWC8zcnVoM2cybDczOE0yaTNMLzAvN1lLZXFpVU45bFl4UzcrOTI1bHAwQ09tTmNncnRiZXFmTHVJZWV0eTdheHFWbU15VjNsY1UvVWUySXNWMkw1Ni9zQ21PTmFQYzhhQTU1dFljdWozNVYrdUhXVVYvZmFLKzZ6VkpkZzdGM0Vad01IZWJhY1Z0ODU1L0VnTzZRSFAvQVc5T05wNzVYeUE0RThaaHZDNUVrL0x0T1lBTzY2N0pMKzVYa3R0UFBNR2ZtYnZEOXZpaVBMUGlaeS93SlZNT1JpQWx6bWhISWZGZXhrK2lPeTlOS2puNk9JKzQvZzZiNHE3aXBLZ29hWkZmVHlxdm5FTnZ0YjZRVnk3ajNPSk0yMGNyUGRrZHdDY1c0cUwxT0ZvVUhEZUJVcDRnTmtBUzY0ODMwSnRlT3VDeHIrNnNSVlR4dmJqZmZEU2VnM20vb0wraHRrL202TVkwcm9LOE0rUm1FcVlwZURZbEJ5TFBOZ2VuTTAwdVpmbVFKTzZ4TWY5TE5RU0N0eE1HQUQvSWRXbGNHTnRpNGNvYmFpMVZGK3IxVVBRczJpSHMxTGZLU2RqbEkwR3hydHJHYjhnN3UwRHovTFJoL3JIY1Rralo4YWkvMTUwZ20yZ0crK1F1OVRySStoTTQvTk8ySHRqUy9MUHRwelJYdEd6RU90alIyTDczTG02Y3EwZ3hLdi9OaXhtaGpzb2RSUlV6M0Y2clRmRDVpZ1dNVkk4MjhockJ0U09DdHluQlo4Tnlha1NydFZZOHd4elBpWm1iM2V1cGExOWtmdEVPYTFiYUJHMDRBN1NVbGRCVXN2bnZYRHM4Y1l0WVhwTHZDb01qelNPSEFWdGcwS1hqdnJRNWZ1ZGNBQVV6MWJmUy8rTk04b3RjaG9XRDNLdHY5cmFYYk9aWlg3ZFFwT3ZOazl2UDNzVjM3TEdpeGpGUXI5QTh2UW9kZnZ5MGJISEV1QmtjbXhJUVBrdE91WUJ3MndNNzVzY0c4Mm9rZk14MTlFT1BzdjZnTkFicGQ4cmNrWHdjN1lEVG8zQmZ2eXluaDFlMXBwaDFtRnoybU1sR3VXRk44NXQxUFRjR21GZTgxanBPbjlWdEw2dWZVbjlXb1UySnZpUmlyL1RaNHdLMjNuOXZXYm94MEZVbDY5VTRUM2dQQzlPQjc5ampNM21XckdnSmYyaTl6SmZpZ1lpaG83VnVQSmEzeVRXM2h3RkhZTUIyTUVwN2hoWnpwK25oRnRIdWM0WHorYVExZ0wvRHF0M1JrbGdvV3p5S2UxZ3puT0lLdlh5TDJnRzUveTlMMlc4Y1VrRHl5bDhWc2k1WUNZRlYrOTEvVUdSNTRUT2JCVDh3L2IwTTF3dEloOU1ZejFWczNRL1VjbGZuZWtCaTV3THVmLzQ5QXhRRyt6Umhmd0Y5RyswWE11aHlHdjFLTDcwV3p6S0Ezays1M3lubUw3WU8yMDVqdk05TVArZ3pWeHduVi9YbXF2SndXaWYySU01TVpLVFU1d1RZS09HYTg0Wlhkd0RRcEFuOFgyUEZzUUc5R0xHdTVUbmpIZU1aOTZ3Y29LWmxQdjZEY0RZL2daL1JEbGFIS1ZYT2Zkdys3V2p0d0NOWmF6WDE3SnZ1SFpEL09oSFd6R24rWDc1akJWeFhRSnpXcHN4eS9VTmNyYjQzR2ZVQkpQSjZnbkp2ZU80cG5QL0xlT2NCankvTjEyWHhJa2h0Z0RiMXVUNUUvOURlN2F4dGx1MDVGdTRoZXZnUXE0ZitsQXJNUUdMVGptektOOWxybzBHdWJFUkJlUXpjWkJ6Uy9sOHZxK090NW5sUFpUTGkvSnA0VTRRK2F1am9Fa0YvYTQvQlI3TkE2NnAxN1NwRDR1K0xRQzl0MUVEdlBaSDdSQS83aW5RYzZROTlxM1RvVmhWWjRPMm1LelBDalRjNEp5eFBoL0RhNTIyVGp5OSsva29mczk0aWhVanhQcmljNzlyWGFPZHlwOTlzWTY3SnZaQmVNNXJkeTRQZmtQdWtyM2FodVJhOHZWWXVWcGZydXQzekFndlNqRXp4YUZRdlRCMmZlbXNiMytzalpYUDUzQjRQTU93TEdrUW8yeHkzNXlyS2VhZFlkUVhOZStoZk9aMzRXb1E0aXdTbS95NHo0ejNEbmNNcWYyY01zbXR6TE1aVytCcWlIRUhNWTZHZkVidEdGampuV2NiNzRBTEZHTHZtbjJaNEZUZFlhVzdjVzNRZ05yNkZiSDNiNSs5cmRUYXVscTNCcDVhNElTbC9HNGRULysreEowZ1lUeWlUV3Q4RFdwTzlUcFRPYjZZOHV3KzM2UEcxSHo5T0w4VHFyRXpMV3IwSW9hK0paOUNNL3c5OU9PRm10S2RlZ3RmbkVCMWZZbFBhNTN5dnpsRlBUcDYxYU9NWVZBVnJKeGtyaU5NKzhCTnpzNWo4MXB4MjF4UTE3SW1zV3RMM3g2OUR0VVF4eFNUZTB2K1k5cmgwYkc2YThjYTc1aFdNK1ZGSWZtMURUaHVyaW1ScjcxRHRVUWIrWFdzbnc1Qlo3b000dDR1WUx3bU9GVTNmdHpydFBEdEs2ejBnT2UyTHRieDdPMU42N0JRb20rbGVXWDYvOUlzTnJaZ3Rpd0wrbngvTFFwTzJPR2RZOWhtT0JhbUp4QjlhOVJicTgwRjdzY1JOT29YczhrdGJXR0xPZWRTbnlwMXJBZktwYjZzMHlPNldETzZnMjFyeEMxUk8vOVcxeDkzNk56RkhoTmJOejh1dlNIYU85YkRuczRGYWlzTU5VMjB4NWFXWHVkbGJ2QWNyL09xZjA2dnNaa1c0L0dTSHVWOWRCblYwTzhZSGR3WnJ5LzJnUG0rZ0xwdzkzaFpGL01NUXkvT1V3TkdLQ1IyR1hyNURFc3JZb2V2MnM2Rm9PR0pBVk9PdU00anRVc3h5Z0xyZEYycnRDR1d2QkVPaC9XRkdxODV4MGNNRFJsYmN1akgwYmN5RHdxcjZXd1lCNnJBYndIYzhUVGZvRE1lMTJmVlZxN2xIbnhCejRQeVR3RTNVK0lvMGM3OXpKNHY4dERHL1lZRjUxbENPZWFXNlJlYVdjRVJXT2FCRjMvN2FCaUUvblU3V3ZEajBSN1UzNlBIMmR6T3YyRkZQbUlkU2E1bDFuRTcvVTVjeUgwMEw4VWFCc25ocnZjbmVJL2hIU3VudFY5VGp3b1V5dkVZOUZYSnNmWThEb0o5RW9BbVdpUjk5UjYrZWc5ZnZZZXYzc05YNytHcjkvRFZlL2pxUGZ4OXZRZFV3MDkvV1ROWWVDWVJjQ1VYSEpOY0szRkhaekVNMEZnV2ROQU83ckpCdlZJL2tiZzNDd3BlQm1xdllBN2RlTDlqdk1RNVFtODVwMzMyMlNKL0hIQnN5V0RKOEMvOCtoeDNkQ1IyMmlWbis5aUlPNHJOdklJbSt2MzkrZEJJN2g0WEFaY0UybmxXdDBsczFHcUc1QWErdEJabmovR1gxdlJZeUpyVmFCUkJid3BxTlBlcHphV3VwUUhIY3Z2ZUF2MmNjRjVoUFZ5d25UUEdoWEVFbitsYXA0enJaakdPak1abmxkWFNPT2Z3MGxGNmUyeEZqTnVJWVF3NXYreDV2ajhIbk9FV1hxdkxwYXd1NC9hNFU3OEdiRDlvTmY1ZEdyN05yOVdJUC9LQ0pqRC8zT3E0WFBEZngzZzN4WHkzNktNc2VKMi9HVjZiemNFeGZrUTZLMVp3bUJmMWo5cTg5bS9VNkcxeTFvWW9jeTJ6MzBKUEYva0tXczgyNnlYTU5uTCtEVjFidTNxUGNpZkdzMExEeHM0MUExWWtodk5TcmprQXorcTVRYXhHOHBNRFh2VVMzREVqUDRVZTNvYmsrb0dpZFNmS2FZZXZ4WEgxdkVzTmVaaHJlS0NxMXJueWI2MzBic3Vhc2RTdUFmL2dTSmRsdjVOekZReGVvdWtTNjlyS3RZNjA3bWpQbHRqcVpVSC9VWnIyMVRlUDdCdkxnUHd3ajZVcGIvVkhmaTZHQTNmbTZzNjF6WTl6b3grMCtKSGtXR1lZNklPRWNqMTM5NDV0RW51Y1BmZURWNWloanNvejJLL1o0MjZhaGIwemZmRmNuNS9YNUgrc1ZNbmZJRllMVU1IdU10M2Y4dXZXdUpqREVHTWh6aEdRdlM5Zk85THpILy92UC83dkh4c3ZmdjNqdi83d2Z3VzdmKzFlZngxVy9tdnhqLy9Ndk5mTi9sY1MvK2ZxL2YvOGVnMVd1OVZtdC9jMjVFK3BGMGQvL01jZmdiZjMvdml2UHlaemFkK1B0YU9IY2h3ejJTOUh6d0xjUVFLMmFUTk52Q3pNSm5GMG1IU2NVejhHclo5dm93R2JIMEZGZjl2VVVleFpYYWJ4c0MyNGJlQ2NxbFNQOG55ZmxPdnllMWRCeVNTR2VlUlZZRVU3NEVlRzd4YnVjZWdjSjIramJQTDIrSnp6ZTY2SVBUTzN2bEp3dXZocFYrQ2g3WDV6TEpRRTVOblB1MXQ4M01JY0Fad3pQVWh4QngxL2xIaHJ6OS8vbnV0VzhiUHBLSnJrV3NIQmo4VzZneVR5dGJQZnlOWk1HMGV1SG1WenlvRlo4TUhwcDYzZk1TZkFnUXF4Z0xuMXBlSjN2QkNieGM2Z3I1OWtQOVoyRjMvdmtlKzlLSEU3YU9mWW8yK2c3YU5IbVZmNlRqVnpsQjdrSFRCcllCdEh4ekpvMzMzSTE3bkxmcWYwUWZNSCtoSDIrSW4yVjd2NWVrem02bCsrMGtzVzVCay92UzhuRzE1cjc0cFllS3Jybk1kYitmTXpzR0lXTmJNclBxZmlPK2pzNDhmcnpzNWV2MkkvcGFXM01RNDRVa1BnTEJGNGpYS3VyUXYzelB1RXJlKzd4TGxra0xpeDREZXdEY214NUdOK1RacHJmaHNOU3ZmQWZ3ZndsekU3d3U5TG1WcmF6dGZEY0pyYkkrUGR0ZVN3OENzd0Q1Yk1rRHBHYjhhTG80UVJ0Z1lsdjMxSncrQnMvL0plSjkyemFaNzNsK0x1eXBrTXZXeC9QdGp5cGp4R0EyMDJMNjVEN3AzWW9seWpKWS9SWXJSbU9paDdSK1FRRlBtNWRNNUZrUE9kTTcyN1N6NWJmYUcvbWZnbDR4MTMwTTZsM00va05kN3oydUE0K2diNncrdzVsR1pOU2Q0TU5UN0lrd0R2eGJrQ0dQL0I4MldPblRXSnVhQnVNQnFpQk9xS1NwQjQ5bGJrTmJxWUE3MVlWSThmeCs3aHgwcDlENGJtMGMvZUR4TWwyQWI5N3E4Znd5blZtaUQ1Z1kwU3p6YTdFNFhhYXM4YXk1UUh2N2QyYlRmQy9WN21XZjZleFpZU3VSL1E2Vkcwb3plWDZWcFlYV3IzMCs3ZTdSdWlyM3R1VjcrNnhoWGRsSzlOQlR0TE9RZ0grWGZrM0F5bGZWQndFUzdXNkFYMXhWbEp6Z3VWYXlHbXJnMS9KN2IvY2wxS28xeG8vb2J6VVVXSkc2T1Vjd0V3dmthbU1kTmRjMjBaMXB2ZGVjUWYwVmhoRDd3QXVSWUo5REFQRjc5emtPdEFyOXk1S3ZzNjdWZGZmdTg1Rjg3Ri9XNndtYTNFamI5L0crbWhGQXpWN01mcSs4RlZJbWtTN3g3OHRMdkZhZThOSy9JK0lQSEFjSDFnK2dCYlo0TkE0M21pbUZFUW85MmtZMnpkVkdiOVR0QU1rUDE0Y1hCc2RUdXh5SDV6b1daSS9ORWtsdGVqRHJHdktKdFl4S2RlaXYycWN4VWgxdnZXS2lhRytGNk5uQXY5QldKckhCdnRnaWNhb3pYUmdpRjJkRUZuMm9RNVA1UkIvYVBNY1JwZXNMczM2czBiYjY2dFNtWSttemx0M0QrdjRqNmNmYnp1RXV0SW9wejhsMllzRjFRYlZlL0pmTDZQY2lEbS9LRGtzOXovRWh0M3hKMHgxV1pPS1Y2YTFpdTZVYUNnWElPaTBQNm5jVm9GTDQ4d1U1clhvWmVPclI0eDVaNDU0UGpVNWZxQmtJdm92ZXlxQm9NdWg2OERnYnZzYlpGOVJ2c2VadENiejh4VzhQcXBLbHlyWDlZcll6aHV5dGQ2QWFjcWNDcUljZHNHOHRoOGhweHEzRUtQWmlCSG5uWGErZ3FDY3p6cGYvd2VtQmVmdmRmeVNVOVc2amZIV2l4eGpFQVRsOFNLbnVXU1BiMzA3TmxuY1JYMVdnQ05uK1ZGSHJxQ2wwdmI3U2Z4TlI2dTJkK2xzMVRCOWQ5TVk2bTY1dDdTVHVTYWNTZ0JMQ3YwMUVrOFpNb1lhcCtzcmp2a1hJd1FiMnp4QmgySUhVQ1NOaTNxUjhRM0Z6MUR6d29TNHBkY3lxTVRzbjBQZFIwUk53MjV4L3hoK2FKMGR4WDRwUm14TVc1bkhQbFN3VC9rZDlEUjEzdHBNTHpMWGlSckoxRU8rZmExUTFOSGdLTVcrVlQ5YlBwdGt2YjZhR0ZNVERTak9nVGwxdzZMZ2JhWTl4K1dwcVc5ZVhVYWYwV3RrSEVNbTJTL3ZaSFk3NVhxWEcyRC9uSHBLOTlMdFROSDBSSVNDMU5ON1pyYTR0bDVNMTRHNlYzdzYvM0g1V3RmL2hWWTQ4aVB1MUZBWWdiYkRiRWVyZW1hZGJQNldRNlc5NzI4TDdFTlBTN09jWnhOVXhVdDFybkdkempTeDdLajdLTWc1eXQ3V09JT3RkRmszeEU3VWJmZS9nYnQ0TGNwYU9ldXlqVW85aHlCNTI4Mmx6M08yemVKZXVIRTNxb1R4T3pPYW5td1VpbXhNN244ZXJyK2E1SjlYNC9UNjVnREllWnNPV09ERW5lb0hqelFTTWo3RjdBK2ViOVJtMllzRm9qOEZkY0VOU00zMW1ROHJPTUdCWTczdldOdkQzaWx2a3dydFpET3VVY1hwK2xkTUhTdGE1OVYzSVRmU3ZWUDYySHBEVTNKcDdNdU5CY1Q5eGVOazk2SXJhZDVsTFlEWDl3QUp6TWFhckpyajd0MU9qT0JkUUtmNDFxbmVCTExZYUFiNzY0OWZSL0xYWlliZm9mOVo2OGYvelZLdnkvdCtlNTlJdTlmWjAvZjMwYWE5TmZ6Uy9YZThtTWs4Unl3cmpmRzlzUzMwZFAwV0RrTGNxbVBacHNzWDZBMjBkTjdIZFlEQVY4bXhqV3M3M3RKaTdNR213RzJiKzNZVVRicWgrdG5pQ0ZSNUhXbXkrZWh2Nld4cVV4ODE3dWZQcjdqZVRWdS9Zd25WUG1uMjc4enJTOVloMGxmN2JnVytzVjZIWHVzZENWdk9OMk5ob1pNWSt2NldaUnBwcTRuL2NlSEFLN3hxT0RaN2ZiU3lnYjdIMGpHbEJOMWk5MWhzTGZuUlgzK0VnN0dVY0xJSGNJMXEzMng1WWFCZFpKK3JCNlBvNmZwOG5uMStOZW8zNWJmak1jOWVRM3R6WTk3eVVoSEQxQi82TkE2RnZNdnNXZTdFZWRrOXRQajByTnFjRUFhV3N4YTJjbEIrdVB4SDI0blc2NVIzbytyeDI4MGZJNlhla2VhUlBhTm55NDNkclRiUDc5OTMwMUlyTDhlN0MwYTcvOTY3ai8rc2xMcHI1L3A4VkR5My9QZDlqVXplK08rdjYyWXc0dWN6amdLQnJRRzNNb3ZWODFYbEhqd3pCKzBKOGU0T1BWQlBsOEkvTWdNMHlXK0IzVEI1cHgzSC80T0hMU2pnV1l2NUo0Nmt3eHRJUnQvemlYazJzRGxCRGhzRmNuR253c0pQUzNXYUdGTDJ0Tk1RaThMdVRjeEVlT0RxZVBWejJPcTArNTF6cTYzUnNQNW92ZGpVbHovWlNGRlAxK2kzdUpGMm1zdkt4YVRLWVBFNll5bHFoeVR4aXBzemZzUC83L1JYSFhMK2NUejlUazJ1aTllUHEzUld1SzliWnhmenM3NGNzbTkrSHdPSU9mOHBkekVJeDJGeFBjd2pNeVdZVm0ybVBaYnN1c2NuazJ4VHVyZXM3cGJiS005OFFVMWVmWVdiOHpJVlM3akFlbDZYS2xMVnE0RmZJYkVFTDg0YjVObkJibk9CdVVHTHRmWThyNURqRHBONTk4aFg1NS9LaTl1TkNmcTZtam4wdmhraHBYVDF1bXNyNjlIN29mVkFjVm5MTzVSTXh2a1dJOUlQV0E5ZW51ZHE2RS9WSGVVdDFmVVBpcHFtMUMvcC9mT1o5YjVjd0N0ZlF3WWs1N2tBZWR4YWMyWGlQcXZPZFhrZWRneEhnZXlSZ3EzU2JVei9XVHRyWWVscjU5Q3FMVmEzVFdkQjFZelBxK1FhM05ZMHJWblZNbHhNSm5YckhOZldpNWlKRGxXOUNrK09XSDlVOXd4dVM1M0MyNjVZZy81Y1UvaW5MQWpQVHhnM2N5SW4zbWRpNWllMHZPaU1ZVWVoaFU0dnc3cjg3RnI4TE4xWEFhUTR4eGhmclhnT2pjUHhEYmg0WFhOZ0p3RFB1NGRzSTdDaS9PeEFoOUU4N25VNGpQNU9TQ3grd2Z1aTV4RFZzYWJLY1VZMnNHN2E0OC9yVjllOGhsdE9TTEV6ODd6T25aWStPaUNONXZwcjR1YXJEWFBrYzNnNkZwV3hERHJaV0NQdDE4eHd1L3ovVG5QUS9NZWg1RnpFY0tNcXJ0MU95Z3Q1bFlMRzhod2UvRHN5UE54SVAvSTY4VFAxK2V3V3RXUFA2a3BJT2h2UzcwRUQ5Y3Q2MjBmUGc4WUhUZ1hnMjRVVUkxbzdqOUJDOHNSZlBkQzFxWjFjMTcrS3NkMHNKNmN0c1lXOU9Wb2I0ejI2TjRFTGZBZGUwM3NFY0g2dmNaYTFBaGYya0RQMU9tb2NsdXV6b1VtY05ZUGpCbWFFMTh1azNqdzRLNVVtRk00bnlIRm5SSHhaV3V2cm00aGFvaXQxRDcxS3pRdUFadGlNMzVUdlh2QThhSk5IZWhrL0J2VUxSMUxQaENmSjlSNWxzYkw0eEVEYjgxamVudmQ4ZUg5cklhei85azVzWC92OFNSaXI5dTcwK1RKNkQxWDEzYUFQd2lYY0cyTjk0OG1mcGJyZCtYejNpUS9Kdm15M3NzQ1BVaGRaSmd2NHB4ejNieldnSjVmY21iSSthTFg3Q1VReThQZVlUekhPbHBQNEV6S0I5cjdvdHBRcnQ0ai9oRDB1Vnppang5cmVUVXE5NkJubXhGdXdBTmY5bXRPZGsvdGFjY094NURmWmU5TDQ2MVJyelQwTitQd2RkYnFERkQ5SER2SFNVdFlrYmZPOWRuMVFqZXhabjArMm1zUmt5ck1CMjdRM29HNThsNE0vVno5dEhVVUxlTjRoaHhYVXZ0TXA4c3BtdzJacmtqdW10c3VpcDNRb3plbmdiYmVHUzlGTnEzcjIrblJQckNrYjZPbmRiZmFyZ2xhaUkzbWJPcm5oZmhzWmN1elhLdUIrSkxQYkJhNnUydytsUE5oSks3dFh6L3ZKSWFmcXp1SG5BMEw1amtreC9JWlRpSjZRdlBqaFpsTyt1eWNzKzlpR3BVd3UxN0hIU1pjODRuMkg4eklsa3h0RXFHRnVaSWVQdXdwV2d0NXl2L2U1enhqeE5lWDhSK3NUeUpvOTFLTkpyZFY3RnM5TC9ZUlI3RlZKMmdiV0tuODUyU3RudlU0WjNlWjI4RVcydVBPdU50eUR4bkVCdnVidGNCRkkwZllncDU0azdpaXBtNVBzVjVuY2NYNXM0dlpmb0c5Nko1enFUK05oOTY4VmUzL245OXpHaHJiVjlDeDV2djhVWjYrakEyUHhobVNxYXcvVTdjL2tYMWxaUlNyODZ6dEVodnRlTi84WDVZa0Q1RW1sK1k3YnNNV2ZkaEx0TzVPYlgvb0tLZzBQKzFaUmpUdVRDbVh3L3lpUHRSemc1bFVodTh4aVY5NThuUXRjYW5HOXBaaFZuY096RHNJTmNJbTNIcm51STJueCtkcWZnY1RjcWdmSy9YaVBNMzljMXFvalNtdVBVNWhQajlyVjNlbzFYb2VDTmVtUG4zdjJ1T05hODJBcjRuWFdKbHVRYTd2R2VqaDFvOW5lMS9YMG1DNFhrSytHR3NTN3NDcy9GdEExbDRCL2tlbW9iVFlVWHRPZkdLdWFmenUyR05wREp4OVZGY1daalhyZWlmMFBGRXRWNjd2dXpySEZUeDhYZy9saXE1Z01iZS8yQmZ6b1hMc1dXam5EcWZmUmtNekRTcG02aHZPZ0g2c0lSV3psZHRpSG9CeUhlWjJCZXF5RlRhM1NReTJDTFp0emt5MUhtaXJtUG5EV3BOOTRRSE9HV2E0dnRYTVFSZDhkeXZPTnpJR2JVYkdzWmdGd0ErZ1phT254WEU2a0NuRzRXbHcvQWZZM1h5bWJrWTVMMi9rSzBWUHdQK1pGdm03T0tQaEtDZlo3NWdSMVU3S01TcWNaN05OWHA4YUw5TjJ0akxYZ0pXU29pYTRGZXFETlhyRy85MThrSmZ4eE0yeElVOStNbDA5bktiemgrVWNPSGhwYlIzSFBRbjRkZnBIRWd1bGdkVk5xSVpmcWE3OXk3WFFrZGhvcUEvbU05ZHQ0cU5wK3MrUGo0clpKeUZHT2hucGcwelBLbC9ERXFZc3JPZHdVRlBYY3Jldmo1L0I0akFjUk9sOFIvOXIyajltZjFiVWJaclZrbnRydDJJT1BNZVMxZW5BdGVzUndxd2l6WVh5Nnk2ZmFkK08xNFl1YVJwdEp4emYzMzk4Si91WWM2cHpuQVhkMThWTTV2UDhuUCthZnM3Zm9BUjRHY2orSi9hVVhQczYxdmc4N2x0akJlWWtEa0hlSzRjKzhtNDBSQW5XVVFhMTNZN2FOV25QbU0zMnpXN3RHK1phUWhXOEFHdmNVYVhyZjYvalFtL1VXL3djWCtrVlRsSmFZOUhlaW41RUVPRVk4ZDV2OFoxOW1oTld6S1Zzc2JYSTdadG5kV0V2K2NxVmVhMFdYS0tsR3N5bitFYmJjMjlXeGRLTGdtOG85cXpUcnVCMlpuanlPZkczakQ5VU9HdWlKaHFibXd2eHF1RE41THJSbE9lMWV4anBLSGJwbkY3b2JvQ0hET29aazVYNkU4ZW5iZ1VQTGMvZnMxa2VBNmhaWUt0OEpta2JmRjVqbW5OaXROV1k1cDhUYWhHQUU3dkU4MFR5aTdWbmowa3VTT3NYZFJoQ1pyOUtjd3FyL3duOXpydHBwbDNVNkNONW1qOUVLNnhIbWRjdlpsUXd4ZEFrcmtYeXJWck1PNCtaOGowOTBzMkRtOGM5TUZkTWJBck1ZRkM4aHduWWxEeG5nWDdvZDVocmE1WEx2MDN2a3BlY1ljcGE3bTB6b3JOamZCYWJ4SlZUbURPZFJlaHBMcUVGMVJ3dHZ6YVJWUlVObHNsb0FOaXZPbjZjMHZseDVoL09CN0hGSkU0OUZGZ2Y0amNObUFIeGFDOW8ydzREOE84eGorQm4weVZDNDZuQXBiSUtMT09YYTgvWWJCYk14Ujg1QnllY1pYMTVleTY0b2MvUkttRm5aV0lIL2l4alp0L2ZKL0p1UDRtKzk4Nnh0TStyNy8rcXhOTHF4WnhLMng0Z2pzMGpWcUlrRVBVSnlmb1V1YzNMVk9BL1lIemllUzVaTjAvZ3A2cUtMZTBiaVNjV1dhdDhVcDYralA3aGRRU3lWMElwR0Q1Q253Tm1YWWJpL2dvUEFkbFhuWEhFTlBKRFBKelcxOHFwbHVzcHNGRDYrb2xaQVhZLy80TDlKM2NmZjZiVHcwaVRmajMzK2J5TEdqeXYxalY3aTNJOXR0eFhQNEZQZHlYMEJEdEJBbmdqNnIvRG9OeExiajgzOWFHUEU3RDU2RlpZQktYYWp6ZlhoUmZ4NXZmdTNYMGFLMFp4bVBCM1QwRmRjaWFSYlB3NVd4aFBKakplYkdtdldhZzNObGxzT1VQQml5MGIya3dlYTBnclk5NnY4M2FVOWt4dVAvRnd6YTQzMWt3cCt2bXlPdWJYWDhqRytFWHEvb2tHdlltNWVPQ3pzY0FiRS9RZkFGOERzL0RRUzVZUHJoN0ZGS3RLN1JMVDRQNmZVcU1DenNhMit2a2V6QzdrNXlHMzViQWZvQTVzSG9UY1pnZjV1RGJXWitsak5zMm1kZk56SEMvK3dlNDM0Rjl0MnBNSG5wK0pEVGxpaTNoamR2eTc4SUg1dlBEc2FoMmduRXRjcnhlVTdNUW41dGN6VDRtT0tFYXBaN25kKytpU0dMODhHK3FkV3hmNEJCblBoUzV2M1E3VFhsa1Z1R0NHVHdTc2NFbmJXcGpyeEVvM29SaGx3R2NmT0UrZWEvc2taNGdtSzFVZGFXZyt6M3Z3YkU2SDlmZXdQbXVvKzAzMkl2bWUwdzU0d1RZb285b240d2hiUFlWemlycHhGR0dkeEhtdWxHdExsWDRmeFN0NHhHY1huQm5pWE1GRDBLZjRwRUR2SFQ2RmVXWjJvY0VNQUhDanVMcTJJMnQyajlvRUl2YzNMelRIMlhwelhLU0Fjd3l5TW45R21lOE44aFRPK1hLR3h4a05qSGZINmxKc3ZoNUpwVjV3STAyMDByNjZ0VDdYWU8wZTl3SkdDZXpxclhXNDJycnVEWG5OV2V5WmN6blR2TGpnRHFlWU9vYTU0M01yZ0xsekQvNUtQZWJ6TFpkMVoyaiswdmREVDlleVo1YkhjTDdjNS9salBGNDlsdjVXOEdtdkw5aldjajFmbUFFUzZ3VjVyUW5xWGpISmVZdWExS1Zud0dQZGNhcTlPL2IwbmNXOFFqMTN2Unl2bk9YSUNrTS9EUm4yMGpqNHcwZ05oaVp3L1Q3UC9ibzEzdWRhT2RZRDJDbXhmeXJ3azJUc0RKOWowWjRyOEtEaWZjTitvbXZMY0tJYmVyMmZMOUp5M0NudnlYR3Fmdit6WDM0RytSbnFYK2xWRGsvZlIvM1NXdVgxNmtrc1l2Zld5eitIeDJYMWV4NTdQK2VQcDdwblRYSGtPYzQ4OTYrVU81YTgxcjNLM1hMbCtlNnhZa2JQYy9MN2N6d3RhSitPeURxbEFidXV2NEhmcTR2UG50YmVHejF6NkhzSU15WGljeFplbjJ4S2M2c1Z6L3B4VTk2SGNNOWJ1TWY4K1pHMWVneC96aDgzWTZYNGpuSHF3L01RbjdXQTFkK09QNTdoTXo1YXdTNG9VTStnV1BwNHdlWjJyczk2OGRrQzkybFg4QVpjaVhzWUhpU0VHRDB0c0QwdG5tMnVUY1dlTC93Tks2ZjE0c1BmeFhOUy9MNmZMMWY4SElsTnRITmJkYllQQ2c3YUt1NnpTOC80NEd3bzU0Yzd5SHNpTk1hNmdCZTYxSnRuV2wzazkwSjlyc0RXR3prM2w5ZkozeWYydFpoTzVvemo1SjR2eDdVNW4xOUk4VGZqMUFVZWszRkViQzNVOTRaVEVoT2xqRHVkeEd0dm5uVzZnSTlxd1AyamEyc1g5bDF6N3JXWlphN0pzeEd4dy9OQjd3VTliV2N2OG5naHpHZ0xzV1F2RVdhVWxuUDdlb3hZN3FVemJLSDFVSnA3S2VIQyttckgwM3NaNVhoWjh6azNxa2RiRSt0VjVSazhsblR2eEgzR1pqYlhlYTA4NS8yK05QZFd0WDRzWDZUMWRLNHBCdm4ycTIyKzg3bEs0SWtyZXZKdkVOTUMzeWh3NmYva09MeXFQcERBeXg2NVp6cDZNSWNhRjNOTkx1TmVvcndJV3ViMTFUZkg2Z0sraTN5M2w2b2gzcXcveTFQMTV0aHE2TVRSenJQcmRUb3V6Q3FGdnE2dFBPdTBEV2llRUJhNmdJVm1jajVueEhyZ2VmOXYxbVIyTCtmQkpHc0d0Um02bjZNb0VMamxhdkRLV3paejhIdy9mZGdhRHZZdlhmUDc2cG9QMis3TlltNVExTy9pNTdTa0h6bzBqcTVGN0NTSzNPR1Uxb2YwZ3JlNWRwNHVOaU4vZFlmOWQ2R0d6TzUzN2xwdTVNZUk4aktmYVNUaW9rNENmYTJ6bUdaVHo1RlNxcFVtbzhHQWNqck9pL01sYXFCNlNrUnM1TWkxVHZ0RnJtVmUxMjl1b3dkVThLbzMwZEZxcDRsVmNHNy9sbXNQMGRaOStnMDZkWTMxcUNHdUJ4N2xtbnR0b25QVlRrdXVzVTNzcGI0ZWhuVTlweHM0YjM3NkcvWGRzZkpadnVLODUzemZLUFRqMDVaeVd3QittOVhkd2pDSUY4dFhpOC8wajZFWFEzVlZnVzl4eC91bGRFWjhIREdNOVpITjR1Nlk1akJ3UkFTVSs1blcrMnI4WEdBYlgvYmp5MzU4MlkrbTltTTRqdHlXbktxTEdNVkN2MGJ5OUNoMSsvTFJzY2ZTNi95czNxc3ovWk81bUVNZW0rQ3BZRStUK3lNeHVxOVFIVXdhRHd0MWxUejNPTUpNOVZ5S2Zwajkzby9aUXRZbTk5R0VUb3Z6WHFPNUN6cEpFZWZkbWpYTEc5cnY3WXM4NlRFaStUaGdLN0dsSGYyVXpkVU5oYjlaZ25hVHdHL2tGeGpOdWo1c0xQQVpGUGtmcnkvWWxGdUgyT0JtUEFhMU9uR2dMNDNYUGFWT1QvVUcvN1lRcm4ybWR5WGtCRGFKWWJWc05OaVBYOWF6dzh0YU04ejU4U0ovQnMrcHFNMUhHVnczN25WeVBDWmN5NlU0WlYzYisvb3BHdWxhSE1CTXpXRHBWWEovYy8rbWJ2eFlXM09NQTg5MU9mOUt3YTNFc0c1Nk4vSnM4NTM4clM1MjU1aTdhZ3hjbmU1VysvMmM5N2ZzY2VyWTErZGsyUHZ1d0FuZVlQOXhqdTNtTlphU2RpYXZpM293SXkzd2RVTmZoZkY2VzNrZm5Kd25waDMwVU0wTHJxQTFzaDlMWFA5NHMxNjZzYmJGUTVSK25uUGw4eGhiUG5kSll6c0JGNXp6Wk45SDY5QWRvbWhtdCtWZ05tVjNvWWw0Zzlpeng2RExtdk9hNWpxU2VSLzVRR2R3ak1qdkdIRmcxZWtKc3VkTjY4OUxOKzd0c043clhPZlJ1eG5EMEh5dG9DNUxZbGVxMFEvN2I2RzF4ZmZwc0ZZYTFBa1YxeDZIVG53aXowREFWZk9jd0pCR0JkZDF3akQ3dFg2ZjJDTGFZeGhIUmQraHppYTVCeitXdytEcEhlcXY3bHdHck1wOWFpYW4wTytZTHdGb2R4aVp1MEc3OW52dTRqWG9taWxobE04cmMzMmo4bDdMZFVicnNEV2UxZDM2WkE5WDErOEV6a2JpNXhaNzJPdXpPOFZLVEl1MXRhNHIrNXpJSitIQVdqQzlvUUkvV3RMSEF3NUFxeXY1RzdRSC9UdUZuejA1djVkNlROS28wRFlSOVkwVkxhTTlIZWdwSi84VWZGQWozbER5blBRb2NiUG0vb3ZrS1JSZlVjTE5YTzJWSUdHT3dxdmpYeHdhOUgzUUx3Rk4venR4aE5YbmovOHVtTDFtdXJBVmVXS2p1T2FzejlCOGZ6eWQ5VGRLOFdTZTgyMXlicm16K1NRYVcvcnBzWUpiN21ISjlCZDN1SzRXWEsvLzJwS3JvUFQ3dW9zTzJNYkNyOEYrZENNY1V6MC9qcGR4TEhPTGFjOFJOS2lBSXpQUGYva1pLV2wzRXY4Z3NWN0VDbmZNOTVHdWJSd3JTa3E5VktybG1yZ0txdVNNY29TNlVNVmM0N0Z4THFxUFpSeWJPOWN5bnp4ZFN3T3RRbk93cmgrN1FZbXJueUozUUhrWUNoMW5rVjhnZjYzVVgzUnNNOFI2cjBHTlI5M2l6VFM1STYrV3lOWFgvamNydmNUdm9EM29IQmErTEFrc2VjWHg2cUlHVEY0ajFIT2U0TnA2RlR0ZmNKNCtuTC9WY2VucXhJWVlFZ2Jlak5HU1lRS09mb3lZL3pHMmdiNUlHbUoxR2Jmek5HMjR4cFg4elFLUGN4SU14d2VzbnlML3JYVXQ5Z2tyWGNtSHVCcjRLUGc2ZDNCbi9BdnJ2ZER0bDNsYW1jNE01eENwKyszSE5yVWI0RHl6NnZnMmJxdzFFcnVvUk1sdnFXTVMzMWpMTmZ2SmE3UDU3UG8xYk5remJ1WXZCYjhKTmV5YWU1Ym9QYzlxYTdwaWpmNStOVnVPQzd4a005L3UyRytuT2MzQ2o3WEVWNkpDVC9lbDlUbWNraGdkRGNjaDNoaFV6enJpczlsNWJrUE9rdUphWFlwM2hGbEV3Vy9XOTBOb0hxQlQvRzlkSEg1VGZ0T3lYaVhnRSsvNFRKcjBRVnI1c2RLNjE1Mi9DelA4cFhnSHNFK2RJSEd0Mlk1ekVMQi9yMEFEbHZMaWJYRnNSZ0hsNkV5Z2huSEhPcUVmbzlDdDRRQnV5cDh2WHROWGFuaGMydDhuN2NNdDd2NU04MWp2cFlWdGJYenZ6ZnBhK3hJdjgvSDk1cDdXWkY3ZW85ZlhTZUxQdnE0MlhKa1ROK0pCQmQ1c2Mxczl4MW5mUTc3SVJjMnZ1NElZRS9qL2dVY0o5QXhPR2VzTndEeUlZeHRIMEtzdTZoNDU1ckp5NzdHOGhjMVB3YnpzWXJBRy9nakdrM2I5UExUb0MyTmR5d0xOVEIycm16SE4rMFh0dk5sTmZab0tmeVh3Q3NEOTlQTVp0Zk9hK2pJUWZWUU1jd3dwVmlTS3h4L211TmlTL3NTa1B1NWJVRTMwWE05OEJWby9PdUk0VTVKTFJYNTg2dEs2U25rUHNQeHVQVms5QWw4VGkrdTNuS2ZZVTdxSFFIblljYjZDd0RaQUk1Ym1vOVRQaXZYREdWTEhYTmRKOEpjVWg4MjBoNkh1VzRjUHVLR2UycGE3T01mSy81YjlrbVBYT1YvQmUyREpKRGRQWFV0YjB6VW83Z0UwdXZtOFJleERmdTVZMGM1UDFkQ0pDKzNsMGg1YVBkVEd2NGllUDlDZjUzd0JyaVVmQTVpcG9iYTRibytkMWE2eTZadXYvSGk4WXl5ampPa3N2bVVPWGFzTCtWRXRyOW5OejZXM29ya3ZXcHNLU2lpbUZjNUNTUk9lbnAzSFJOQWdKK2RFZlA4NUZyazQ1N1JtR3dWOWRVV3hyS3JzNjcya3dWbldZVmF2MEE3ZkFiZEl2N3NuOXBucWxwRHpWS3dSNC9pVi9jMlkzUGZ1ZGY1NG1xNk9TMmVESlA0YnVOYjJKQmI5aW9GZk5TbTV0dmFVbTNhOXUvVDdhQnlHcUYrZzhXMTl2WURPYTVQMXBUNmxtSjBzY1B6VUJvcDE5b0xIdTRXOThLeXVWTTFGRHVkemkyUE9pZjNZTUgrcTU3cW04WkdXM1ZLcnF1VXhGV0pGVnM4TFBjREdEVURmeGUyTVEyekpaSCsramZTSThZUzZnSTJqZFhXRC9DMXhDOHdGdTViTCtLU3A3anZIandDZkxmTnBvdDlyc0k5bmZ0eGJCNVlSK1pzcHJUZDExTWhSb3RpenBxWHZvR3VMZ0p1TjZURnNnU3ZmRG1HZlFCK1U4YVl5TFArZXhOUEVwdmdwNjV0UUcwZTVTZnZIZWg0S3FKc0c3eTdESkZCZlJuczhIUE5PN3RGWG9yVkxOZjdEa1I3SWprMXNyeG1SZXlKK3JwbHZYckQ3WHl4OUpUd0U0QmNwWCtkTTBmYXVkWG9DUEIzUHo5TEdOcDM5WG1yYkFVTVAxMFY3ZjJoMlc5cjAwL1JwVk5lajJudFdWK1NocnNQM2xmaWlablBaYytieU4zc2U1ditHdmtWNi9HYlB0K1hYNURyZDliYlkvdXN6VVRXMUJXS0hwWUR5Ti9NYXFSQS9IZGtzWlM4ZWFjQ0h1eHNObUhaVVgwVTQzaWNrWDYxN0ZxN1ZsWEZ0L1V0YWppTDRqbFZ0bmFrLzFoM3JsTG56VWUwMUVlZjJ2VCtXcHUxYVEreEdmVW9wUnQzaWxmcmtXSEtFQjBhT3dZTWVYdHc3VEdMMDRGanlFZXVMeEZGNis0bGtoTmhDdTVuU0FJTjZ6dkdiVlhPcm4vZmxualdCNjB6YjdhLzE1WjYxWTFMdTRWM2wwdDQrcjc1dmY2YkxkMHNhN0syWWYwYkdrNFg0LysrSlBYL2YvcFQzNmdSdGk4L1A3M1ZtbXZTSUlYZmVYYW05UFRmaEhhckx0WWx2cW53UGkydXEzZ043OGZyY1dUT083RVk0MW85OFRJRG42OHQ3eDM3Y0EwZE5kcjNmWG5XZkgzaG9yZFBXNzh6MmViM0IwbzVYZFNwZm12ZFdLYmRveEdQWGpxZEhPNm9oWGVMTGVNTWRGWHF2WEVlUGNZd0JockNDTDVQR2tmQWRnQjJQU1g1VG9ldlpkT1l0NUhQd0xmRWUrZnk4eUlQc1dDZlpuVU1mTmZOMTlIWSthOC94UVdUditTUVdxTXVEbU0vd2grczJlaTVYdVVIYnhxTTVGM1pMZkxYQW44bTVtV2grcjV3T2dXWCtJSGxxRUtPWm1hcFBlSWd5d0k4T2czZmNNWElkbEFiOUxZVng4aDlkbWNTTDh2Rk9lT2thelAzSDN6dGZ6TTduS0NTb3EraUZmbTNSSitYYXl6a1crWm5rVVhlNjkyWjFpVXRhSjBVdElTdDYyQ2hqKzVscjdzcCtEWTlSODFxdCtuNERKK2ZNMDNNK3ppZFBSMi9RVzB5UGxQdC9xRzV4N085R0F6aDM5TithMGZHQUE0NXFhZmsxc1lvWmExdXMxK0QxV3ZDZ2VTVC9iSzJGR2VVOUM3RSs1aFBicHl5V1RvdzJqdlh3MzRiRjVQdzNBamR5V3k1K09rZUJDbTVtWWQrbHJ1MXVHYVlpMTlNZ09SV08wVnNWbjlRNVAxdytxNjJqMEdVY3FWZDRtdTYwcDgzUWo0TW9hR2sva0s2bHJvS2tjeDYvbkVPSzFsVlQxeklpejNiTEdpN1ZXT1JXT0lCS2p2Vy9aVWE1VFU3VGlHKzg3Y3d5djI3QncvNzRmdmZaSy9mdGhqWFd4cEVyNG81dTBKZHBOS01HMnBsaGhIV3A2QVBPMWJ6R0kzSkY4SE0yb1hwa2svbWlPNWhJWGZWbFVZZk5hWStWYUpRWDNqaTNVZE56YTRaNTVUSFBkZTZ0N2JWNGJ6SlhqK0RYcnZQcFVUOVM4WGY2ak5FOHQ1M1g3ME55N1BIR3RXZWZ3R0RDZVo3aWpwSE5GN01XZXQyYTVDeE9CNzlqak0yK2lLR2pOYTY4MXBkMlE4Q1BEMDNnNEg3UmV4bllGTnQ4cHpNcEZkejZiQTdKN1JmOE82emV1Y1ViRkYzVlBXcXlId1V1OFVxTjZ5b3U4VVVaYnl4ZWM4UjZBakJEa0hQQkhKY2U3YTFGTlJ6bm5PZUV6bXprUE9Vbyt3eFhpOGdIMDF5THZIUS8yMHVhWTVjNEZ3ci84V25kNVJiWW8wdjVTMGp5c3pPdEc4aHJ0endlK2NDM3FIK2NjNzVURENscVRyYjZIYWFvbmNDZWtST2Y4UTMyeTNyUjRuNnN5Y0ZvbnhpNERBTmkvOW04QTJDanVseVhvYmdIaENCUHl1ZXFFTEVCSkw0RDNxVWlaN3hmUE9Nb3ZSM01wTnpaYjR6NjZ0dnY4RWZBMFJJYmg4cTVoOXV2dlhVNmFCNVlwOGovRGRkdWloKzlvSm03TC9MTy9Jd0puSHNsL2IweVIrZXNBU2FUNjZvdTd4ekhOWjM3Ynhubk1GN3d1MStYeEltT0pRTzJyY256Si82SDRXSkNyTFhrVzdpSlIrRmpyZzg5TXd0SkZJdXVwWnkzRm5mY3lOK010NjV1a3R3NGMyMVRZajA5anBubTgzM2RKdmNxNmlYQ25LTTlFalhMb045bEs4WUJ4MTJ5OTBDL3E4VithcUNoeUgyYnUzWDFHbTc1YXpXRDRmZ1F4TkVhK3JXQXl6ZW9IcGcrbGozckpIbldReklhUkV6WGwvYjVXTzkyNTFuanQ3dWZEK0gzdkRUUmNLNzlYZU1wMTB3dVlxZlR3VkcwSGF0UnNXZGZmTy9rc1FsbXUzak9ycjdZbTRQNzV5NStKOG9DSGUydng4cVY1K0RsMVRZazE1SkxNVFBEb2FUanpqUy8vbG5mZmxjYks1L1A0ZVN4R2NXeStCczM4aHYwbEZ0aVN4dGgzamxHdmVZOUI5QlZ1QTlYUXhGbklUUTJuOTd2b3oydDk3SmcwSHBPbWVSVzB0bU1MWEExdUhGUFpod054WXdhMXlBQ2ZtTWg5cTd4anpqK1R1NHZjUldVam5UMDROa1ZzZmZ2bjcwRnp0bTJkV3ZncVFWT1dNcnZGaWpoQVRRNk5wUkh0R21OcjBITmFWK3JMZGhNNDY1ZGphbjUrbkZPREZSbloxclU2RVVNZmNzYWJ5UDhQZlRqaFpyU25lcXdYNXhBZFgwSnJxWGI4cnk5OE0vbGY3UEdSVDJhYWx4U2pDL1RYZVp6cFEzUHpySUZuMlhMWExCZU0vZ1czKzdhNGRHeHVoU1RlMVArZ3g1OHlzbS93cHc3bmZLaWtQd2FjTnhjSzc1WWU0UGsybGtqdjI2ZGRyZ1RaS09oZThCRHhIaE52aS9kenZnUXRQRHRsZG9OcGQ1UTlPMm1kZENvUG5jeHIwei9YNTdGbG1HMnpPL01CRjN2bkJNMnUyOE0yd3pIUXZVUzRGN3ZvcWQrTjQ0Z2NxMGI2MTh0NXB4TGZTby8xaExHcFY2blYzVzVablFIMjlaTVM3aG0vcTJ1UDY0UHFGNkxkZHBpMEJBS1pXeHB5Y1NHM3dHY01pU3Z3SlljK3RkNW1adm8yRjdsVmI5eXpiT1paNmR1anFoeTF0blh0Y3p2QkFjL05vdSt3dHRkT0x0bmwvUjVQM0tuUUYwNHVYZ2ZIekgwd2p3MVlJVGVpVjJHWGo3VCtCZXh3eFU2c0lMMmIwOWl2R2hRVTZkMmFSejVIYlM3cWdYWkZFdmVDSWZEK2tMTjl5bkhSMlNCSmU4ZGU3eDlqVXM4S0x5bXcvQW5BNEhmb3RBdlpUTWUxM0ZCTVlwNURWL2dud0krY3h3YlczeDFOci9SbnMvejBPWjZ6VG5QMGd2SDNBSi9mMmU4OWd1OGVwa0h2dlRiMVU2Vk5yM0Fqd2M5cUd0MnloK09JVTZzNUNVQi9udkdqM01uTys4b1BlRGlDM1MwcnVWMitwMGNYVVcvb1Mybm1kQURFMnNZa01OZDdVOFUycys5blR1YzFzVGZBZU40SkxtejlvdkhRWFNmdUtETldLUHYrdFY3K09vOWZQVWV2bm9QWDcySHI5N0RWKy9ocS9kd3o5NURWTWRQZjZGdWxMakNNM0ZoanFMZ21QUmo0OTJ6WGFiaEZMMTVmVFVVZGRDdzRqU3BWKzVJakFoNldKeVhnZHFyMUxXME4rK2U4UkxqQ0wzbG5NN1laNFg4a1dOTHdwRStacGhwOWg0K2d3RjJHcTFkZTlxSU80cmxFSkJUM04rZm56TDhkdmU0Q0RnUE1Jbm5tc1JHYldaSWJ1QkxhM0gyT0g5cFRZL2xsT0VhTFNQb1RkRWF6VjFxYzM2TVF1QllmbXJkVzZDZkUyMG9yQWZNdnF3WkY4YU8ra3kwSS90VjVNaG9mbFpwTFkxekRnUHUwWkszak51STVWZWNYL1pEdmc4NFE0KytWdk45S0dIY0huZnExNER0QjYzR08rSHd0M1h4Y2ZOck5lT1AvRmlUeUQrM0cybjU3NlB6YnFWOHQraWo4RHAvTTd5MlN1ZmdiTXFQZUtZMUx0WS82dkxhaHB6ejlkeEtFOEh2ZkVMTFcvWVZ0SjV0MW8xeHhjZzJJbmN3N283MDA5WXY5SnREVnpjUGxEdXh1eTQwYkZDdUdlREVKSWJiY2MwQmVGWVZlelNQMVVoK2dwV0hBNDU3RXVoVmRFWkxWOUVrMXc3QzF6bkorNlhrVnQ2bGhqek1OVHhRVmV0YytiY1BjNmhCck8wODRERDV5Q2QxcGhuTE5NRzF2VHRYOXdGdzNsR3VBblBRZlJucHA5Q0owWTVwTDBralhUNlF1TUo0ZWx3NlNoajZzZllHK1dHZVIxSGU2by84WEF3SHJnOUFrLzNqM0dpdUxjeDFacU5BMTZCUE1Za2hiMDZJbnlQMjJFK1hHeHRtcUxmbEdXeDdkNXc4VFIvK1JLWDU2dlU0WlRYUklhdkpQNzB2ZytGWTVyVUFhbmVwN20vNWRiUXE1akRFV0NqbkNQZzJHdTU3L2VYLy90OS8vTC8vK0w5L2JMejQ5WS8vK3NQL0Zleit0WCtOdDVHM2Y5MzlaK2E5YnZhL2t2Zy9WKy8vaDcrNjJ1ejIzc1ovM2YxbjZzWFJILy94UitEdHZULys2NC9KWE5yM1krM29vY0o4alhUdDZGblFaazZnaEw2WkpsNFdaa0E3M25GTy9aakptUTlZZXhzVlV1ZW1qb0Nlblk1ZmJRdEtHUWd0eXBUbStmWXUwd2J2WFFVbGt4aTIxeXF3b2gya1NmRGR3ajBPbmVQa2JaUk4zb2o3cDJFNDJWb3VqT2xya211SkVzemQ0blY3bXJ6R1drUytMN0NreExPK1A4TW9BZHlMdXZIam51eVR4MFdPbjM0S1lSUjZVNlplSjl1SVNUK3diVTZsajM2czFFWCtQWXZpKzlsN2RwNXRTSE5LY2JwRXhmWEhPZjNNQWthdTJkWlJkNEU5RG5INVhncXFHdTU2Z1pKckxMMlU3dWR4UHhwdUpZOXZLL0tkSGJSejdORzNFUjB4aG5CZG9BQWl2ejF6bEI2WUZKRnlEMFpSY3RmV1pWdFMrbEI2OGF5dTVOcmpKNnljWkd4MTg2MDdtYXQvK1VvdldaQm4vdlMrbkd4b3EwYjRUWFBYY3BJeUhXbitQSXYxTFA1MnhRMUpTMjlqSEhDa2hrQWQwdS95STVPd2Njam5NeXJZNWVMczlTc21kVC9TdHhsV3VqUEhCaG9UZ2Vvb2w0djhjTzBYMWxZc3pOTFZNUGpEOVVVNktOWlN5R25uWUU4SklTLy92cGs0Q3Aybmt5SnQwdlgxeWR1Y0g5ZmYrRUNqY0tXc3dPOGplTk5DUEZUZm5aY0IzNTl2bm83MmpwQmE0STRhNGJVMm15TW5XeWpHdTJ2SllTbFUrRmhldUhpdUFCNFRtMEQvNDh5Rjk4d0wwdy95TkpEdWtwQ0Q3R3Q0Ly9PWkZBeFEvckJ5cmpCZWFzaDRTR0VxdkUxY0xqVlVwNjZPclc2clJrdWFVb3ZOa0RvV1d1Mk12aWkvVDRXUG4xRFpLN3FlUE1YM2FJdnJTTndLc1dHc0xRd2pWRlNtbi82dWk2bXF4c29ybTZsQUswUnNOWG1OUzE4SGlXZHZTY29Dc2pMWTBqS0JkaXN2Q3pEN0FPT0FiSXlMeWlaZkhCc0RtcWJVdGFpOFlHQjFvV1hvS3QzdEs4Z25jeHFsUytHcWFyQlJtOFNOdjM4YjZhRVVETlhzeCtyN3dWVWlhUkx2SHZ5MHU4VnA3dzByOGo0Z3ZtcTRQakNhN3EyelFTUUV6eWFLR1FVeDJrMDZ4dFpOWlJhdW1wSFRNV1UvWGh6SXM1MVlkQzFnWkV6cFpwTllYbzg2aFMrOEVKSlVoOURYNUFlYnRzd0g4SGxPQmNpL282Q0dFdllCbDZoMjUrcmNSTVlDd25aMjMzemY4TDBCZjRPL295UVlYcWFnWDdCU0g2Y0I5S3h1ekdpdmdFYktqM3Q3OW4za3pGTDU3RDRmMlQ1dEdUV2I3TVF5alBua2FTOGR4Nzc0blRORlMzSktxaUU2QW9YakZhcVB1ZlZRb3NLNnVOOEhNcFM4eUwzajdIM3BEVTNKSDA2L1RkTGV4ck5uUlF5a1FMb3M0emlTWHVjOUJpbUlWZ0dWaFRpNE9sSmM2M2p3bFdnenNWaXFCYkJUbExyelh1anI2ejNzdHhnbExGeE9zRFdqN1RwN3VnZXFnZ3R0eXVxUVh6Mkx0ZHJBWFNnTnljZDA3ZElJK29XNEJaMlA1YW5oU0N2aURHWmZNOWMyTTBabGNSVGJKcmZKNWtjWlZ1QStkTWVLU0t6VVJ1Smo3Q3M5dURlVHk0bUJ6QWVWbTgrcFZqdVV1cTJ3L2REMnk3QWlNNG91ZCtkWkZiSTdVS2JoRXU0dXBLdVRsZHBuRkhSaFlKMmtDYlIwbUdROHBRSTUram81RDNUazhTcjladTdqeHdlc25DTG5JcFNxdk03TllSSWxYOGtrM3NxdmlYQzdZay9BK09BYkpyL1puaVozb3hRVzcyZkY5OUdnMUM3a01ydXVIWVpPeDl5OXppbTlNRkNxVWZ0WFZkcWdjb2FVQWxBbnR1bytFaU5tNU1ZYWlTRXNvUHhwVDFkV0FZM0s3MmZBOXhKaWRoNWFUNVFTTkI5RHpXMDU3RWxPblJzbDNKZWFtL0VCejlVMUp2R1AzajBFZlRWNkJXcXBvdnhISmZTSi81amxvOFlVa2pkanNud2dBWmZXdDQrMGhKOHRUc0ZWVnlyL1FFOWxGKzJmaVoyWEdmZHVIRVZZTnpPU0Mvb2JWTm1hYVNRSmNVN2Y5cmJJN2t0aDJJWmlrRDZyOWhUM1hGcU1RUkwxaU5pREVMUFdCOTZzbC9QSStQbkM2UEgrTzU2RmVQWnUvWDFzRHdQMThUbGxnRXYveHVPTkJpUEU3Tm1md1FwcW42Y3ViM0hVOGpPdFphckI5MnhkU1E3OXdUNTZSYzJvUWk1U1VpbW9DeU1Od21pTU0xZC91ZmFhNWdoejljVzFqTlMxNlFqR1RPa2xiaHh0WGl6dE9Ha2tkZEllbGpIcXcvYzNmQzliODdWd1JwdEFibTZVZW1rcjVmM2ZkMzhvODNYdHJabmt6YlhXc1hBZElXWmg5UEZGR1pmVmlrak8yWGhOY3RxNklwOXZ0Sjl1WHBmR01IMVJTaWQ2YmZTc21zbnB0SmJKS1k5cjZVREZxOTErMW5sTnlxUjJlZTVhVGpsbXorTUNLTDBuemUrUjEzVkczR1pBclpOZUo2K1JKVTMyUmxObzdGazhVYXBmTjk2RExTRXlnc1FzV2I4WEJ2TTcrRytmT1dOMHpSZnNPY0FhNnRIZVl6RXVwZmNVenR1SHVtS1QzMGxqWTliT29OVC96RGRQK2tCOUMvNmN4TTBNcXBNRXV2WXc2YXRaWUJudkkxM0wycHpydkQ2Nm9kUjlQeGZhVzFBcmgveEphQjdkODJLdCtSUFBaUHZ5SXRGNmJHbGtGT3dWZlY0WDFxM3g5NUY4K3hWcWNjdGtOSUE4UnZLRWRsV2dSRHRYTjBJL251MUdRMk5IcVlsbzNJNkhrQU4xd1JZTVczMW5TTnVlcytTZjY3ZXUxTC91Zkg2eHJxMWM2M1NuODB2YmxYLzMrV1cvSVd2aE0xdEsvWlhqNEVBMzNrMDdoUG9oNndsK2EyTVRMdmtqOW51MFZ3cmxneHEybndMMGhlOVY4Q2YwdHg1YjdIVStZbGc4a3dKV0pJUDBCaC8xT1grZDFXdlVsN1ZaSXk5OWkxVHJmV1VhTGx4SHpkdm4zRzR4R1RvR3lkaTdWS1k4WTcyUmZIMVlQVWVVYTZJMHhmWjBCMVJwQ3NxcG1zNGtKdWxuSDl2K1pnb1ZZVDFaWmx2MzBldThWSXRwc2IvdnNNOExPeFM5dG9pYmEybzRrRXNKY0dBR2I0RGZXb3ltelc2NFQrWkxjanUyVWtOL3FPNDhLbWw5bUN4dnUrWnR2dmM4RnN6M3g3ZGJQbisvTS9IaGZrcDlFR3ByeUxNSU1yNGZ3UTRwNGRhbmRqdGtJeDhIZDVXZmllUzIzL1M0aEZxRkhwRVkrMGhsZm5vcGx3T1pXdys3MGFCN0NBWlJNdW1yR3RUZmhsTU9CVHU0dHZFRGQweU4xZVZ1VzRzYmZlYWxPbFRqK1B3dWRjNnIrNFEvRXliLzliQjA3SEhxc1BvRjM4TkN6NUJMa0VYaU13Q2JPSWdTaUxQNE0zaTgrWjZFMmhOSXlnQ2wvMGlYWmVMVG5Kamt6YjFrWWpFWmxaVTZ6dXUwd2o0bHY4ZWtWQWtadmEvelBYQzgrVHg4a0tQWmpNUFhFaHdydjdjRm95aG52eUdDYytJVE82WUFqWXhNSldYZ25FamszbDByMkRySG05ZHU3OXJqalRzSEdZd2E2UGp2OE1XZmpHRnZrbldvdlpkcnNnODV2Qy9RZTN2UG1yYVBrWnBMQzErc2U1QzQ0SmJQQ2Z2OCtWYi9WRTNIVy90Y3IwdGp0cWw5bjhsa09MWjV3RmIwMXVhZVdCdzhkYXh4aElldDQrclExWm1NVGF6dEZyZlVUKzdtKysvanM4L1dnK01aOW83OUNEYjlWU0grK3NUc3ZrVHk1NjIvbWRKY1dva1NWemxGbytHZXhGMDdab043dE5jRitJTTkyQldXdC9tdDdSUzlENEREUXoyUitIT1FCYWFTbWl1VnhOMHN6dTdGVjNLblhTRmpBWEVnbDluYSt1bmppcHlwMGVwWVRlVjdYWHF3N05QNjR6RmVqWGFzQjMvRkw0a3liNzBFRDlmTDBZYjFqRllQUzhUcERJUWNnc2NzczBWM1VDOVYvY214dzN1Yy9lRnk3M1hReXJYSENmU1JVeXFaYzl1NVpmaTQ1cm4zeDFvc2hUOFhvOEo2TDNIbitYb2tJNDNrL09FaG9LUG91OVk1UWxGM0pmRlF4Q0R2SUJNSm1MblZZK0xaWm9SSmZqYzBEaUF6MDFkWHIyMGszeS8wMENtcys3ZlgrY1I3Yk5HSCtSQjMvaEN1czNSMUZEczIyZ1VsQ1loU0QrVGd0b2tuUHNoTFFqOGU3cjBZSldmU1JrUHpNTksxSFM3OU50U3E3a3A3NnVPT1ovL3VYc3BaandrVnRZWlBud25XUzJwWVQzdHVaN2R6ZVpmU0d2TmFrSUNIenZFTW51VkFySjc3RFIxOTFkeSthbTVmTmJldm10dFh6ZTJyNXZaVmMvdXF1WDNWM0w1cWJsODF0NithMjFmTjdhdm05bFZ6KzAwMXQ3WTJFeWdtOUNpWDVtcjRtUUkvOXZqZTBCWkhpZnY0VzNDZkdjVmRteFBYanVhdTVUVDYzUi94U1F3ZnZoSnJqVFMzNU5TdXVRd3F4RHNDdHJ4UkhIQmI3a2UrdjBXdHFOMU14WjNxaS8vMCsvdjNxMy8rM3Jyd0RUYUMrS3VHV0hEQS9EL2YzYzQycDM1cmhGK3ZwYVJyK0gzWTBoN210RC93YmZRMGtvMGFhVWlXL3owMzlBT0FENTlZeE1iSXYxdzd5aXFvZ2lwK1QyMk1UdnpOODBWWkM5czR1bFozM1h3bTBwRDlEdER2VVJybElYeWZpSFhla1R3NFVDTEowM3R5MEZmZlBPTC9GWnFuNGMyNmV0YStxWVNDd04reGlGSGMvUDdMbndQcGt4aWxMdVVTT2VOUCtLeXNadjE4RExhaTVFVkhpZHNCem92VFhTaTRHcys5VlBjZWhMbE5rY3RBdExsMHJyVE4vRXJER2xBREcxWnRpMnJQZDdVZG1jd0ZEaDBTTnl6ZjI5azNvR015NVV0NVVPNWZMdHF2NnhJR282Zkg1d2JuazM1dlNpbjRIV0ZlYVRRMERwekt5K3ZrN3hOblhWUFhWZy8rWmtZK2w3ajJWYnA1SnVFRGxHcHZnVDFPYWM1QnpoS1ZzQTFnQmpaS2dRb1QrREc2YjU1MWltNmJjYzlud1J0VG5NM1lERHVuRVBRM0tDTDVoUU9VY2c5MHhuMjRYbnE2bGxHcU1pTnlyWXErUzdNNWMxNERYK2U4TjgxbjhkVVBuK1g5T1U1Wnl0WlRtTVBQNWY2eHJtVUIrLzdYQ21rbHgxWkQ4bnpaSE9pYnAwZVErd2w4U2lSZnl5Qm5IYkN6TTNCRHp6ckoxeVhCL2k2YXRzL1hRVGkzZ2N0LzI5RDRpYTFJQ25UVTNBY08rSDQwZjdLWnRPeEZrYmZCRUxBRGI3Z0QvQ0NDL01VcytZeXNpTE1aaDk3VitQYkMzcWZ2RjZXQkpNby9rZFBkN2gzYnlDYVdHV0VkU1ZSS1pKdzYxajc2dEZSRHJHV01RclFsUFM5SUh1ODhxeHNKdExSSllNa3J5ajNoaVB0ZWxESXA5bTVOUGMzVHRUV1QyK0UxZURrWXdtZlhsSGVpV0E4L1ZWZXVGWVI0MVlnS3NwN1NsZmg0QmVTODJ0TVcwOC9SNXprY3krNjh4Q01EdExYY3JoZlVqRjNhVDY1ZEU2ajl5TURkQXpVYWtnOURINXJZRXBDa2N5a2Rhb0pUZFllVjdnYWVSNHpJNi93OUlXNUdtYm5DU20vbldscFNKVVhuS0NnSjJsUEd2bEVmWkJ3Q1dpTTZBcjFyNlprZWwxZzVrYzlLSTkzZCtwdnJNV2liT3Y0bGVSWDREWVBTZmlyYkJRR1h4UHJmSGRlbWRONkIxWTNxYXlrcStVem94QkJqTTVweHdGTEJmcWpydjdhZEwzV1Vub3czc3h0ckwvU1pYRHZYYk0vQ1B1UDJ0TmxNZlJOSm9JL3ljMTRWUjA2ZFJEei9mQ3BJZmVuUkh1aFROekNUeU9uRG1leDljUjZiMWpURWM4YldmVGNhb2dUcktPUGY2UWcyM3JXNkd5cE4zNmhPMVY2UzlPYityU3Boa2hNODNiYldTTzlKam5VVThBdGRHUk8vdjRLNEo5OHIzUGFkNXlFTjEvdmRzV2E1Uk5OdjJYY05xSUNGdklQYWljZmE5MFd2UTVWY3MyNWZFVDl4Q0hTdGpoNjVSYjJtUlIvcldzM0R6bnVURWxia3F6M2JKalYzb01QZG1BUFBDa2lzMVR4T0tuOXU2WkY0aU9UMGNjRjlOZGZSanNiSldncnhOYU5yenZlY1VqRVRycDlDNkxubnVRanZaNWdwOUxxSDZnSHIwZHZyL0N3SEE0NHNjclpubjVFRks4bVhYZHQzRFB0YVVjUDRrS2M4RmRkOUFJbTRRTmUyZURNbHRrNXlyR2pucDhUR2pFRHlqK1FTdm83ZUdJYUYycTRPU3YyNFpvK2Z4YXpFQnN5UU9nYnBNc2JQZHg5dUt2S016SVVmYTRtdlVLazdST3poNytHb0FzcDVOQnlIZUdQUXZtbEVLZXRGakJiSWRWS2ZJcDNMOEpHOTQxamRqRDFYNGpOcExFaHgwNXpMRk9yV2p0VTlrR3ZXOHZ2MEg4bStKUDRzOC9TZWpIV0tFMkV5MnRUSFdkMjFhNDkzcnhiVThkN0tleUFNY1F6K1p6a2FSSEZlWStCY1dmbyt3WjBnbWRENE1oa05VU2J3THJMNFZZakxCOXBzWHZRbFdmMFFyUmt2M0p1am9HTkE1VjlyK2xtMytibzJOZmRhYWN6UDdaZjl1WXltTjBSN3gzb0F2akF1Z1p2ZkE4bUZZblByS0pyRTh4azRtNERqR2dPR25za2tDSHZvb2I0bnFERWVURXZyVW55T2x1U3lSRHdXU0IvYThZZGxvNDd4dHJ3Zko1amVXekdabmJXcG9JVDJvZXVrWEc5K0x0ZHFkT2Y0UGpnN1pVcjE4dnRGL3NEeU9RZTUxOHdGMm4wTnVPWUNXejNnQm1mWmpLSC9YdFJqZ2YrdXpLZnNpbXRFWld2ek9oNGVycGZUbDlGdXBJL3ozR0t5NGZYQ2JzbXZXSjB3bU1SWDFoNnUrOWlkWFBwOXNKOGhkeUYrQWFRVjY2V2NLUDhEWUJtb1Q4bjVKSEtmd2lqaUM1bXBFcDY5aGIyb2tvTXQ5VHUzMkViN0g2dkhZOFA0cXFuOEMvQUJ0czQ5cjNBbmY4aXhiWU04SHhGekhVSmZRd2xTQjZSUXphMlRxbHRYQjI1V1lvdGhUN2w2OUFaN04vWUwza042cmJpUVpqY094QTdSUFJCa3VVOFQvVjZEZmJ3WWpnL3VFTDFSU1RrU0J4aEgxekpJZlBaVy9nNjZ0cHh6MTZYYyt5QVJEL3RFRjdtUzJYeU9oVUpNYkVxSGNqWHlHSVB5QWMxMlRiZ2JRZDYwTERtZTQwSHBySkZ4SUwvWDFWRkt6cTh6VnplQnBSSGJLN2tXV2xNLzE4ZzM1M2hKeW5NUGZuRkZjczdSd0FpeGhYWXpoY25ZMG5pd3NVMW52NWZaZG9nL1Y4Qk5iS3ZTNjd5bFRYOTVUT3Rra05yMHV5aHZxd2w4MlQ5VzZxc2xEZlpXUE5pL1J0SjcvdSszeC8wUDlIMzNJNUwrS3IvV0F3bUtobWV5aWJ4NUxqMVJjODBQZVFidmpRcjFWekYrMnZHWk4zZWxMdndOSXZaYWQ2eFQ1czZQUzJSMWYrRzQxNms5TCtTY1d0SzMybHl3UDRidkdOWG1vWThyTTlaMnZySlkxVjVUeTdrdTc4anhTZC9iZHEwaGRxTnJXWXBSdlRQZWE4b2pGU1VqM1QzZ3RCdTk2aHBJQWs5aTQ0RG52U2ZIa2lNOE1FSy8zbWZzSFRzVU1DL1RrN0dzbGZjRUdSWnl2L1lxeExtTXlqekVFNHZ2WCtrdlM4bi92ZjJaaHY0a0V1UlZSUG1WK1ZhNHh2cGZ6L1Azdy9QTDkvZG5iYTlPMERiL2pKWEs0di8vbkVUU1g4OHZQVHlieTU3dytidWRtV1k0RkluMnJyUlNYZ01hRDVXZithRFZjS251d1h6VHN1bzlMSzQ1VnIwSDl1THo1M0NCbit0dFlVczdUcXg5OUhyZC9sVGZaMjBkUmc3OWl4b0UwUHNUK21YVHh2VVY0QlRYUy8zTXZHYUtOMmp2eENTbUtIRWppck5nTWRhaktod1FuVG1pMGwweDVYbCsrSXgwZkh3RGYzckJ1WjdtdjM5VnpKVFJIZ08zK3hSelc4Y0RlUU12K01jK2JmNGVKd2FzYmNGaDJlZHk3Z2JUc1dBK3Z5cm5LZnJ2RlgyYjV2eTJqWFBtbHZrZi9MNm4xdmtlNitIU2VnWG9FdlY3SXNibFFHZTVqOERyS2Y0ZEpIbnJwUzNEa1c3c0F0dVFYSHUwOXhYajRKTjROSDhlOS9TWnpONjF6M25ucnFWbDRDZnQ2ZklGWkszSG1hZEhSOHB6Zk5vNm5kbHVOSkMzZnNmWTRqaVl1Zlo0NzdHNTJmcFl1WmV5bm5tWDI0UzZPbnR6dWNGR3RmWDlTQ2ZQMHdqZGlsbit5YnkrOWoyaHZOcGtyZjViL1VFVHJBUDBkalhhVDJ5T2JRZ2pySnN6ZjRNUzREb1diSnJEY0FOaVQ1WFgrcUFmUEtUYUVYN2NVeHpyZU0yK05hek5zajVJeXo3d2pQYkw2bnRHeFV4RzV0cXpScktjb04xakJSVVN4bERIQ091MEVNN08zb0I4UnVpTndqVktQUzA2QTdwMnJSUGRBMzExaTJOakYxaG1BMmx2OW53VVp3bWNtZnBNcUlmVXpEaTM0aXh2OHJ4dTZ3OWYxcHo2N0xOaXZxZ09wOVhFN3c2blhBZnYzTzgzNTN4dU16TjRReCsyM2R6WlBXYitHdk9NN3psbW84a1pySjI5MGMydHE2Q3NyZDB3OVdoRGNTR2lMUHRVT0g4UHl4bkREVEw3VnRMSndjZTZmZGFOOG51N2g3d3M2SFpRT2VTVzl1YUhDeEwxVFd6a09NSXhDZ045eWV0Njc1NTFxc3NQUlN3aDVOM0NHdDRKUzFXWGkzejZ2QmE0NXZyN3JvM1hiNjE5TkpuYi9keE1hSk16S25FTXl0Vy91K3pzZkVMQ0dIUkRXK1JkRTNnL213TmsvQjFiSEhPY3VoRTU5dmpONjdNK3RLVWxGQjhqWWthZzMvaGNnWStTTVowdFAxQk1EMG91OFJoQjNrZjk4dFdZOW9ZZSs5eWwvZGJJTFd2WndUcVZjdVk4bnlNNW5xQUpxY3ZWZGw2WFF4eHJtNnBacE9ZWXNmS000WS9sL2Zxckh0V0p2V09lS014RzNGRExGZWNqV0QwRGVuVFFROUNNeU9tTW8yQklaMnc5cWhtUXVvQ2xkNk1HdVNMVVpLQlhrR3Z6eUIzUE1tdHhTYlY3N01iWW9kRmMwNTJ3UGl6bURFbTg2VmpIMXM5bW9XdGtyNGE0aFBtUDRndm45aEFveGJ3eDE0Qm9rTWZTYTlsTjZqaTNZVitiNWJJbG5ZK3FYQlhzeFdkbjRENDEyOWJrMlJlNWVlUGE0b3VBZWFBOE9yM0VuY3NVUHo0MFpHekpvYjlaZndZL2xXTXZGbkZQRHZRb3VWcXYrbWkvalErZm5WL2Nrd0srZys1RlAwWkgxOUk0ZHVDNmJhYWF6Wnd6cjMzTzFHeWVKWEV0dFBhbEl0OXZYRWVvNmtNUHVwRnJtWm1aWTJNZjhuaE13UGgzUEwyWHdibTFaSm5oZmZLek9ob0dySDRaaGdIRUFOOXpIQkxuQ2d1VWNPc29TOWJiREE4azl3VmQwRG5GNGIzT0lYNm82bCs4K1JEL0F2YUluZjAxNiszU05YR3RXV0hycVUwbFBqbDd0YnB2d0dPbzl6b2NEd2M2bHRmOGJXMysxekF2YUJRN2ZpYS9LMktvNWpXbElxNitrbk53emVsMWcvcDRvendCSytQTXRjZUthNWxEMStvQzMwdXIvVHVvd3JRd2JIZjVkWEVtaGZlS2EydjRUbnk5QmtOaUNteHBFdjJ0TThXb3NjK1ZOUStZZFZIbGl2N05UVnd1NS9yM1RldEZ6ZXU3elh6VWhlZkhmKy9TMDNzN041L0h5bkVnWk45RkRzUm83TDBmZVY5NTdmKzVTdXZMMmZ4LzdMMWJjK0pLbWk3OFg5YnRucGhHd3FvdUptSXVMSXdFTXFZS01Ecmt6UmRLeVFzQktXQUtCSWdkKzc5L2tXOW02b0FCcFRCZXE3ckhGeDI5cWdxRWxNcDhqOC83UEF2Tzk4ck9lU0YyTzNwcWEwL2pPWGw3Zk9VNXMzZDR5OHphKys4V1ptVTQvNWZkQ0xwMm83QkdmRStISkFBTldUN2pkcmtuMThDcC9nczU5djdrSFBCNWNKSnczZU9qNzY2Qmk1ZmVTOVVjK05WOTNRVWRiZWhKUU0xYTNrY1BFWi83bWtDdWQ5b3pBNXljNkVlVzhyeWVhY1NndFd0MnBxaHBYZVVIcG1mSWQxcUxqODdWWGRLenZsN1RvcjR1cXhYbmM2VHM3d0VqY1diKzgybzhXMnR1aU8rdjZwcm03WFg4Nm5tTmVyZzdHZjhtb3kxWVBidGJYY3VXenVsdTRRbXB5dzEzbDl4T2RnNm1xdVpVYjE1RnpKY05IZFJBYnE5bXpaREhlUk54NXJNZUJmRmNDL2hPb1FZRC9XQ3dsU0x2VDk0a2VHTFkzbWEyQnZCNDJTemMxWnBqZlZ6N1hYa1g0SDZ2MUFOTDYzMjd2K3N5M2NRYWV1MHJodTNLM3RIR2R4RHhtbVJPY3dlUk0wRXZ6SG1Rd0FWTDVZbDdiQnBKalhzRWZwU1NyK21HMEtNTFl2c1lPZ3BnYTcxeHpzM0NkTVp6VHU1UWhSbU55ekdaeUlNK09zdk5yMU5SK3pzN1Z3WGY0M2hjbUNVQkh6dUFYRXJ3WDdNem52RmVSN2diUm0vdUMrT1ZNYW12dlk2OWs3T1BsKzh2NDZJMkR4R09ZWmFHejVxd2ZKTDFiR1J4R25XMXEwRUx0QnFyY2VrWm5FR09vK2Y3eHh1enZkZ3pSenVVelFBOVZQTHRmTEMzV0t2MmUrTnZ4RnpuODhiNVk2WlZXdW9YZEdtT0d4VXh1ZUkzUk13WFlVbU9yOUJsOHdzOWM3RHlIRzBKSEJyZFhMZUMvcDd2OXVyeGl0ZmtrTDJGSjZ4V2JmZk9YTEJTZGYwYnVYQWhGM3Y5eEd2eit2OW43UFVhM0czYnpJWlV6eFRYNFlEY2N2M1o1M3RvZmRmaHpKVGZqeC9maDE3VEl2VE0vcERocXBLWTgvNUlmbmFTbHhYclNNS2VzeGdVdUhsSTRxa0hCWmtTdlJ0bXg3N3l2Szg4NzM5Vm5uZXZNNDJiMXQ2L0V0dlh2VjRRMi9ROFYzSHl5ZS9qcnAxa3M5ZFBkN3ZtbnRxaCs5eWpKTDZFMitJcitTYXpmOE9MM0ppN1lLbXZ2SXQ0anNZMGRMUnNqdnp5L0FSLzl1SHRYQlJCYkNUSWJHM2w4MEVyd3ZGb2g4ZFg1d2RPNXlOV25vc3lEWDdvbGJtajFXVjhTU2U3TDlaZkg5NXY5a0RjL3lTN2wxTjd5UHAxbkdNNWlPMUV6RU5LeFFTbDU1VjlqbnI1bUsvYSt4dm1CdnJJMVJzOGQyVnp4cXF0OGI1Q2xHRkJNbnpPbGlEM01jc0ZzRW5VYXM0ZFBrODZmcGdPR1VkdnNSNmRJa2ZaaFRIMHpGSStqNyttNjRwVW0ydkxhQ1JNOVIyT0syZlk1REJzdGYxUFBkenBQZlFOUGdjdlZEbUhXR2VPdEFabmRhM3Jwc0NUN2xUWjdrdDRNLzdkOHppRlY4YkJQbHdHcVE0OHhUMXpFT0ZZWW5hSTNSdk1FL3VPdmVpMzlTTVdmU1dPZVdDYWRzV1pna3pqaGRYeG5NYjlNRFowRHp2YUwzcDI2L082MlFuWWl2YlZPZ0xuWE1ucUNSaytvTG9teE9zSFkyYlBCVDlLemtlOFoydEZiUi9rb1NNU0xGOVlEeExzZzk1Z21nNVZzOEt5dFlXYStYR3RXUFBqT1p6c2ZHbUZOa0VscC9udk1zOGpmRi9HTmZvazNlc2NlNDYyd0tweXNmY0x0ZWNQekU5ZVc2Tkw3NmsvMW9ISG8vaDM1NitqY3l6SDhCdHdaNGwzMVIwMGNOTUMzTmpKM3l2ZU11ZUpLdm8xTVl2L1k2Yi84OC9oNnIvLytILy84WC8vV1ByeDJ4Ly85VWZ3Szl6OFkvc1dyNG0vZmR2ODU5Ri9XMjUvSmZGL3psYi9YLzYzcVIrVFAvN2pqOURmK24vODF4LzljV1Biamt0d3ZHOEF6M1BzaDlDMEV5NjVrdmpINk5pUHlhN2Y5QTd0R01vcjMzcWRnUkkwUnp0czU3YzZZdFFWRElZeFhkTWpIdVdsQloyWlhDRVRKeDZMU2Fpa1dEMXNrTnZiSXRWTytqRWNyVm5va0EwTnQ5aHZGKzZ4NiszNzg5NnhQMzk4em1RZVpnVlQ0NzRrRUJLWWh3aTI2WElkQWFYTjB0N1NhN1dYZ3oxeVdGaUZtdFl1ZEIrL0ZTblpnMVQ3NWpsMkFtWC9zYmFHOFFnT3ZSVm1oN3ZxcVozOURuOTlUS0lYSU40L1pnVTY5Z2tjRmY2SzlVM29XaEYrV2syTDl5bTJpMisyMHJCVC9yMytXUDhXZHZWTjlobEhXNGJPSVFybXhXdlFlOUFaYk9PMURQY0ZFOUlWYXlnbzFScnZJREFBVjNDdEo2d2VGT3hveGQvUFpWV2VWdE0rVzhNa2FKSWtUNmV6ZC9INjVtajUwYmdRc2x5NnBnKzBkUnFucmRNWXJiZEs2SEhSK25IWjNQRnlLYWZEeTlQckM2SGV0bWV1ajFqVmhwNExGQjRsV2lHZXltVWovQUJITDBnUFpML2xoT1RkczdGVzVuTXg3T3AxdllQbkhQYSsyVG1JOSthcEVjRk9KemNsWm11UEhFMmZkSWp6b2d6bXZtbHZ5Nlc0YzlTUzJmdk9VcElnMWZ0RjAxeE11emhkOXQ2amU4Nmg3c282OXRzMHRCNmNIUU5HampIMzI4VzlXNERtODVHOElMWmo1RnFFL2wyUTZ1dXkrYjArSnVtNSt0cU83UlRzeTN6MWZDc2NjMmpyVm5hZEdWREZyM0ZzaS9hcEtrckdOSzBJMU1FS09VcFVwT1FyMGwwSlNpdlJYcjNhZGpJWWZSWU5Yd0kxNGxCT2FzZm8zd25LK0REeDNUVkIyVHMzaWpJRXpNNEFiU09jdDhSejlyekZNbUdTVTJjaFZFcjBCaU84Yk9RN2REUWFOdStRcXEzZjRpSk4wRms0N0FBM0xhQVlSZkgzYnowemFvUmQvZmhqOW4ySFZOTG94NXVISU5YV09HM05zYXBzUTJySHU0c2RVQ1IycmJXM3RPbjVPL2JWRVFsamU5TnZEdFlvVlRpbDVJaDR6WkVTeEpNZGZiZDloNjBGMERLcjJyRWZLNHRlcytEUzlxdDZvUm9yNmI4UGsyVHB6OHBqS09JM3hIcVg5a0dCMm04OHNnY1RDT2Y1Zll0OUkvWUcvQnY4TzFBam53M2JKd3lHbVlwMnN1OW9NWElCVGt0VGxTSVZOc0h4YUk5Vmt1U1Vhb2MxMEVMVGtDQldRSmFBaFNQMmtjdjduUDNOb1dva2pMclFJbGxaNkFMOXdmaUVXdWJzZnU4b081b3kwSHZIeDlYVTc0NGFRZmZsV3o5dExYMTNtTWNINm1DSEhVWEJNV204alZ0QXp4WEVaQmE2bzEyd2ZOa2gwMWFSczZlMmZObDNqTlJUSTVxNno4T3VuYUp4S3dyTXhSYjJXd3kwWFJCN1lHYzRCMXZ1dm16QjUzWmZudXVsOWZwSkhGSW5QR1loM3Z0VTQ1cE50bC9wZDdLOTZRQzlScE8zUlhZZ2xRdlMvUXptN1p1dEpwT05aeVVXM3owN1lyYkdNd2JMdmsyQ0l0d1ZZZ1I1Q2hTMVZaQ1Q0YU1LblhCWGpKVUsva0Q0SVRTY0tDODljN1R6bWx6eTdtS0pndS8vdGxieVRZeWU3REdSZ0xqSVNYYkpsRXpNaUdDekliMDJuRm8zNWFOdUFNVmdWTDdERDFNSFFOeFRjd1FZN21jeVdIbXUxZWlaaDUybk1ubHdMNlAvdlFySnFpWC9CcTJBNW1BZG1xMVVSdTc3ek1nODNPZWtlSjF4aWE3dnlHbkZNaDh1U3JEZVNaeDNkWlIzcGtlc0hOTTYrbUNERnRXajdIV2hNTFZhOXBmbDI0cjBBZXpQT2QxYTlmc3J4UWhydkNqUTJnMC9FWUxoV2h0WmlNZVpjdFQ0bFpXQ0l6elRkNTY2K05aUHYwOERrTFFpRDMxR2tjUkswNW0vK1M0dFBVZnpHcURhRkNYdDhqNWdrTzQyL1BhYTJ1TzN0cVo1anJLUmxYNnZSd1g0RVduay9BemN2dFpaN2x4b1Zkc1BIc1F3K2IvbGNsanNmUDV1YTFGUEdsQU80c0ZiWnlsK2xQbGM5ZGppTGRBUjJlY0MrcDVDTG53WHlnbVE3cmVqUUxWL1ZNcGxuaTI5SHdpTkcxL1pDTWs2U0IrVFNXeHZrR01jMFZpRGEvWm51c1VvWUppVUYxQk9WSXdJRnZMb1Q1TnB5eVh3QjNtY1V4TUdZM05ZWERFbjUzbEdsejVqSVg3aTBCZ2UveTFmSkdTS2hlMFBqNFd4bGcvR1RIVkhtUEs2V3kzb2VUdDBjdCtkK2JZZWNnN0ZjNVQwT3FSUnBrYUhsbUNDdXhXUVBoTlIvMEJ6MVQzUS9jWms0N3NqN2NkTS8rWTVrNm5uSEpxZVMzL1hQZ0tWQjdScExNVjNEbzIrUXhKR0ZkV1lZcFBNZ3RoSTM4WVBWMzBlY2pRRnYxWlF3WFM5WThYNVZhOVN6TjRWNXM1cytBZG9MZFpJMVhaQmJKdlg0YXRuWWxFblRIRFRJcU9zZlo2M21mTVJXRTRSNVE3Z0xIaU1Hb0xSRVpkcXd0WVZpUXFvaHdqWTg0Wko0VTJuSGtoNjZzUkxOWG9ORWlpYi8zSEgyditFemRFRXExdEM4OHBQbG9MYmVtNWs4V3ROQi9QaDN6YnVHcnFqZmVqV0duZk5SZzg5dGJWL0swQ0xjenQ4V0ljd1VwZFRZK0psVnR1cUhCOEYyU1JXWTZ5V0ZhNGVMWDRQYjh0R0FTM2lPVXdxVzFCRjgxb29DV003ZmN2enR3SzlDdENOUFYrblJJUjYwbDNnRzFXMTBPc3lCSjNtSFZ2d3hWcDgzUmI4ODZUUitnSGZiUmNreW92UTlQWWU2SlFBbnVjTUdoaDgya0REeTFIMDFxNms2cTZWMDl5ZG91VmszUWZ6bDc4YW9uR2V5cVVBdndVcCtDNnJ3V1Mwd0ttV25mK3FXQjQ3eGtNaGhrOEhyeTkvenp1NVA0MUl2cSt2dHRHdnc4YnZKY2w5enA2SHNiSHhvUWNGTmM5dlV0VFJOTGJuZGk1STlibm5hQWxtY3JVUmFndkl5M1ZhbUdCcGIrQ2RxUFlHemJRU3pMN1g3clI2N1ZCOUdRZlRQN3Q3OFJsRzRjVCtMWVBWL0kwK2NPdTVqMXVBcmgwdlF6U3Y1WUZWa0Fic0dHZWxNUUxUU09sK0NFMDdyVUg5TlN6SDdDUGlxWWNveUh0VzVaaGVTQkVWS0MrdlUyTmRvd085QlI1WmdPb3NSZ1RGSkJHVTlNaTA1NWpHZFN6WEtkeDM3eTUrOGZSZTZ0ckhVZm43VTJTMjVxR2pFQmpaZTdmV3ZlVGVFTG5hOEt3T3kzWHorc3lXdkkxMWhmVUtIcFBTZnFzclZ6U2ZIRytTcW1EeUZFbmZidnl5SHUvbmMrWHJPR2VsVXNWM3B5Z1c4bENsY2RpcDczZ1p2QzNidnpPUUZKY1lrYkxYSEFJWDVSTHl3eWtHV1NLZ0lsZVJhNlV5dEdZWkxDcHU3YkJwWHgvSjQvbDlmVmdmbDFZcFVQQ0tPa3VmamM5RWVMbVlqc25nNXl1WG11blBkTmQzUnl2cVAyU29YZnVzVHJwanY2bEZ1RjA2TzhXYVlqMVpyZmZqR3F3UDYxb3FHaXNLanJuMG1zUGgyY2NWa3hDK2JQK2thRnZ2NWN0cHpEVG00eSs5cDU0eW1INENCWm1qUkVGYkFkanFwYjF4L1hrcTgwZnFROC9sanRCdnZKSTN4cDVyYjhLbkZUM1A5RXcwWk9zRGt5Wkp2TFNRSjVqUkxrd3pxYndpVHVKTWZqYXFrSWJXVndBWHZFSnBlYjJXMDZoNEhpYTdBVlJaajVkSE9pNUx1RmI3a3NyYTdmdTlvbnJPWVkxT3NYWGxlOHJvMnVodkErMmpHMFZlYzdSNWcvdGxkVmFrdG9vMVM5Nmp0amY0M0hwM0xRWERPWW1pSUkzbys0ejdjYW5YdklaWXNmVHZVSGRiLzJZUXkrbGJzL0g4RGs1WkJGR0svL2JEY0xWYy8zcmJ6ZDcyLythQXlod0U2UmdMWkxhU29HdVJNQ1lrYkw0a2I3RkJnNmswZEJxSjczeC9ob0liM0lPK0RPS1dFanl0cHFlZnllWUhzbnZsejI3a0FNMmhNMXBnVlJ2U1ErZzdOaTl3TUc3Uk1RZGRPdGwxRlIyWm94MG0xUENqTlhMREZ6L2o4dFgzdUd1bm5yUC8xdXZtMS9mWTlmZmkrZ0tjRU5Cck4rMk41L2F1ZnA1ZW0rbGdUSGpReHZsWUhacmc1TTA2L293MFVWMEkzVURQT1F5cFk2UkIzRkJ0YlVKSEtSeld4dFJmRHVpelJBQm1hR3V3K2ZzeFcvc2NNTWpCaFoyVHY1Y0hXWXJpd040M2pXTnVTTFAzUGp6NSt3c0c2OTM5NXZ0enJISHVRYUVSYTlQZ2JKdHI5R1MvcFJjMUxjVGhMczZ4Q2RCbE9EY2kzTlZYM210SEhPSjNZRW1hWE9DRk1SemIzbkhDQVg4bEJ5WUJHTHU4dDRLcDV3NSs1WHhqT3ZEeU1XN0U3NHlIWThaMUNKdjZMbER0QmRQOEUveGhvQmZKblJ4d016T1FGK3l2aDZSbnNQbUx3QVI5VGVCdERtTFNFUE4wcDhBa3dVMkdWVzJPeG50ZVFNOW1yVVVBbk4xNzJBMTNVTFJac24vM0dMOE5iNHl3K1JtNkppV25lVFZocStMT2VPLzQvMnczemdVYUFIN05tMFVzMGN5ZklRTXRGOENVSFZHTVpyTmtMdjNmZ0w0M3dXZklBdCs4d1ZFRnpzdTFneGtBTFdWYTFrVndKZDl2bkp0RTZCMkhKbkFvd1N4cEVFTnd6T2ZlMkRzNXkrL29HRnF2YXhIT2dhM2dwVVU4dGJYRU1ma0dXcW5YdURiK1pqQWVEZEJ4MDA0OTlZeDJlMFhoODFLeFZSYnd5L1NMT0JBdFN6TEVlcGYyUWE3eGFWakdSR0g4Uk95K0oyTGZaQVgvc3U3dFdmRHNLd1FZVUxTQnB0TWF4NGd3Z0FvNTlreVVZclVoa3FBRWRmV2REOEJOcnBkb0VvS1h3Mm5RdEdmWUFRNUJTRlNRTytETjhMTy8rU1NLZXNCQnhIbGF6bk5yNlJhZTZaVzZmNjlPSzJVNnkyajNZNmF2d3U1b0h4eFh1NzRhcnNPMjl1dEg5NFg2NloybnRyYll0UlBmSFdtd2o1WTBxYmVVMEd5bFFkcGFJQmNSM0c0ZGZTZllBbGM5TkdrR2pkQzFTRjgxOXY1WW9mdE5aWURhVmhLazJoYTFCMXpuVkdGOCtiVkJ3TGtPOFJsYmM3MmgyYzBIUHFvS2RNTFBUNkNCS1BaYXdhYm5jMjROek1CTEVmaUoyVjdNc21Ydjl0dzdBRzRtU01BRUtOUWkyR21wd0p2T1lvMWp6endRZEE1SUtGRkE0LzVFdWxuTDRxMGlNT2dVZE1IaWpEN2NMNW43bkZlWmE2K1JOM2lXUzgyN2s4YkowK1B6SmQ3MHNFdnQ1OE8zbnFGSmFrb09Qd0QyWkFCcFB1eHhNYkcraVI5V3N2bnp2Z0JZdmlmQks0YW9QOHkwb29GVE90T0dGckhEQjVyOFBLNitNa1ArL295OFpOK2hNWUM2UFhJd2hvaEp4SndwTkhlUll5eXkrWG1Ja1Q3RTZRMUFWZHdjMUprZkhHYmZnUUtSdnVINkI4VTFYTklZQU9MdG1XNEIwTDRKT3QzVTM3QUc1dVdHRHJVUkFpeXh1QWR2WGJBYzF1UjVGTURmckFqSWdVT3diM2lUL2JDNW8xN1d3bmRDRWpRbGdIaG5OTVA0ZDhIbUJHb1V2Y3duNm8vaytYSE5RUEVicm04eURWUzcwVy9yMnhDMGpaUW9OQ1hta0ROZVNrVG81OEd1TWgrbElnbTk2aE45MjZOdmR0TEJxL2VOMmg0RXRrZjU1MkErYWxYck05L0VueFhmd3VjemllMllhOUxQL2RmVnJ0KzBDRklKOWFOYXZ3bjUyWTd2cXhLM216ZldHNTRqQlVLbDUxdTg4dzNqYkRDUzRoQVI4Q0hIRzhiYmwrOC9QaUNFaUFRSDBva1djVzgvZUpvKzN4MThXdkkxRHl1c0R0Wi84dWQ0cG11bmJOL2M3aUI4VG9mMzVwT29BZVNWelozZWZlOGM2STYrNDAyeHNjN3RkUWw0TFlZWGNrQWVXZUs0eFJzdDU5NDN6eG5pQ1p4WDBJZGxvTzRGRkNWakpSL0drd0doRjBDQjFUYmxWTHU5OTFEM3ZaL3FyWmYrUE5iK2ZFNlY4SG0yK0lmMWVFK2VnUnE2Y2wyTElDbnVwaXJBd1cwRjR3djZvOStLZ0hFK1JGbG95R1ZOTW1hSFVtNEhLdFpRQUJHczFHQkY0cVZGMEF3YWVtbllIVUN6NnJrZExPbFpwWHZQU29OMXIzdjQzbXRISzg5OVdYRndRbmErbnF2M1cyek5kUDViK2ZQMFhodlQzcXkzdHZiWGViK0tJSXdBYksraUFHOGFETjBKanJzSnRZUENadjVUNkdCbXZnOGFsbmFFUG0xdFRqN3ZXR0ovcmdhelJRSzV2V21zOGZKbFphWGhJLzNlSForYjJoenh6SVVoSGdCd0U4K3BzSzJpc2RBT0l2NXVVK1I0QVA0T2xxT2pEY01iMDZXbGluMFdMSi9IK3ZjLzI0OG5uN2Rud2pZL2R3Y0VtMTVDNzdzZkg2S2dPYkpnOEtQVGl1bjZzV3Vjcmt2dzdmcTZzUG9hMVBVWDBUcG9qbmJCa3J6NGpyS3VPOEExb1htbkMzV3VIbzJ2Y2RQU1hrMnk5ZDJML0lMNWJ3T1l2R0k0aGc4WXdobnRXanRzSG1hZU0valZiejhlWHBoMlJONDR2am9FZ0haQnJFVGhFOU0yZURuMm5pdDgraHE3OXZiSDdGRjVlVnhkQjVURlpCczZEZXI3NzhRSForM0NLazQ5MlNIaVl0MFFkSkVZV0lNTmNFTFRtb1B3TXc2ZFBWWkhSd1pDSFFnK0hGNHJlSmphZVUxNEhiYjNETVRnRG5hWURldUt2R1RxcXpZSnVoekF6cCtuMzg3NHNmajE2SG5ia2tDZVV4T0dpWG1lQmpVVm9UdmtPWnFXQTdGcERNR0czUkdONVZJWXFtUDFiNmUxUUdQOWxkcDM1QlRqQnFnTDdGaytrdkdtOGIzOXNPbDFCenYyZDYwTk5xM0lVemNWKy9aQVBCZHhrZ0Zkd1RHdnZ6akRPM0tBd3ZEQjhTWWQzV3RhVWNXaGJHY3dSNkEvelRpdk1SOElEMTAyV0o3dGpmbUt2WVB1Z09hVUJMVVZ1dVpLb05wcHJ4MXhybFhlZkc4dk50bmVnN2grS25pLzQ1NUJ6empvTGJOWWIwbUFTNjNYSVRSWGdIY2xOZHdvK0hyYWUvcTdlMnkyTkNCVWlGc2JCRUQ3RWF1SHpvRFhmeTZUWTBrTVU0amUxYXZ2aEFseVJwWUVuL1ZXUExQTWNOaWthOCt3ZVoyUDdaWWNUZ3p0ZitwZUVyOVIwaEFGamZxMXA3S1l6bXErVEhFelRIcm1ZT05ESC9kbG1tbHlDNTFnZDZTeHZCK3RvUzhNM1BiMk9wanBEVDRvQVlCU1Q1MU9xUjhxOGxBS2UrRTdJNmkzbzZVVUIzZUNVNzZYQWVTeGpoRFhNNk4vOWxVNzRRT2Izenhuc2d4U1VUc2ZIY0hleGRRbWpYWVN1YVEwSitDWnZQTWlrT2ZEZzdiMXVlUGxRTFFmNEVXL0IyOWgxdk9YNGJoLzcyKzcvTHRURFBGT0J0Q0VmVUwzTVNOcDBvVi9aVU05bklkUHZoN0U2dGpNbjFoSlBvUm9Id1hRWmNKc1d0THJ3TUFJa0xJOEEwQnFOUGVCVk1kSTN1VGVNM25yRHUrcm0vNGUxS2xLMmU4YmhuTnJENFBEdmZGbm1UMWVIM0w3MnpUZDRUNTN5Snpjc2tjSFdCMHhrR1dISExGNjRMcUtySTdTTTZNZDQ4MzJlRCs5MWNRemZZYWNTSUtMSHA1UDJMc2o5WGQ5aHlUY2I0djRpdWZXSGFoUCttMTlKK0t3d0d5bG9XbHNtTDIzMWtnbGlZUjlKSGhwYjMvSStOVEM4MHI1VlRXS2d0aStlMjBVcTJUaE5RYVJ5RnMrMDcrK05raG5XUHl0VkcrRXJwWDBxUDBveGZIaHNkY0JBaTlyMU5hZnNLb2xRQXhra21QUXRFa3dlNWlPK0tBYjZ5TmFCSmtraGM4WTluaE03U3NBMFVlcnM5ZG0rNHJYV3pzeSs4aWVMSEp5ZzU2cFJTSFV2ZlVvNk9vYjN4bHdmRVFvOWlqSFUweCtDMXQxVW51SFBxQnJiNk8rdTlyM1h4Y0oxT1RtcS9YUHRJV0hZOFVYZmNJK2FmMmZZWHV6K3pIL0h2OGNLK0h6YlBnNStoa2x3Sy9YK0MzNTY5azZIZ05sdEtKK0ZhblRXK3hkWlE3TWlORDBLR2dPSmo3TlM1MXdSWDByRU03UmZHMjV5TW1xQUVzRDV3RDY1ZVc5S1BoMEJ5dkV6aHJrcGlleGE5THI4Qnd0MVkraFNUWVlDQVVHTkc0VitkUVNnZTAxRXBtOUp1TFdzTHNRUTZIVUJpZnk3L1Jhbi9KRUU3dzVhT0ttdGJqSlpobUY3NmY2aGovakl1TkN6V29QR1FmeTNuTUh4MUJ0cGVmSXNzN3JzZlh5dkNYak44NDRrbU9zSGphNENicGVzeUJ1TlVWY0ZxaGtpV2MwUDkxUGc2WTk5eDlsYklOeDdIWEN0UXloVGEwQkNxWlhTWUxseTJmdWQxTEFBTTB6ZTU4RDFuUGIzZFYzd0o4TXVxRTVCalRQZTZqdk1JYmpNUWN2dTcyaUhuYkJCNENkaGxvU3o4KzBubWxwY01abFNEVGFnakNVeFJVOGhwNTd6Z045NTVIdk5GalBMcDd3dWdQZFQ3MDcrNE56K3FVd3FFcXd5VWdxQTdPMXlQZmVtZldGdmtLZFdDVFRCZDVkeEJ4OGdBVHJaazJsYXdPOS9EcjU0TkhvZUc1djllVi81eVMzOVk1eTYzWm5UTTZkQ0tjQTA2Mk9YanpISWxoU1Q0M2JuQk1NZHYzM2ZGditmcVhlYjdZV3I2WXhRODdoZU9ZYzVIWFd3cjdvMTdsWEkrL3oreTZOSVEzcU16bDJ5TjZlbnJHYWU2cThoclBIdzBEKys5S2FPQi84emdjR3JhOFB6cFRlU1hsUE1neGczR3BJK2NKQ2Y4ODNqYVBvVWJsS3E2Q3pZUC9wcGdzWXduNHVEdElzOVIzcUhDSXZ0amRCdXBBK2Q5Yk1vMzc3R3hxZnZjNzA1K3h4WDkwL0xkZWxydmVBL3RhNjFENTBMQnByQXVIempmR1g0c1dIdGFjSXJRU05nUDVML0wwVS96RDh2VVo4ZDdTaXZoeHhqTGhzM3VOM1g2YjBIZEE0aTM0UGp4K210dWdOT0EzZXQyTis0RUl1cDA4NlVqWFlyS2I2VzlSUlQzQVpmV1dmL0ZTMmV0OWU4N3lQL1BubjR2RlgzMWJPNVh4YmQ3eGFQNmZmSlhBYS85YjFWMVlUdldsL3M1NUprYVJKOUhhb0xSTzExLzVKL3k4MFc3K1E4N0FNWkh3ZzlKc25JdDdjTUhKTG9UWGRZU1JRTTRZckRxUTBmNzVxcDM5NTdaVDFJeTAyN3hYZHBEczRvZlp5UWRnc1d2ZWxtTzlBRFN4SWRSb1A3Y0pVeENqTTFucmpRbDFVS3NlMFZRU2tBRjZoNzlwSzM5dHlKZkxaUEFqQlkrRXJYbjdEV3RoMDU3WWYvbkdDV1dQMnp5N2F5a1hpTnJWSGpsMzcxVDkrWC96djNyTlFHK2toeDFoVWFlZGZ5RlB0UUxYVHNXbEhRS3hrR3B0QS9UNzFWQ01OWXBKaHlKbjlvbjRZWmljMjUwUVZMdVFseVduZlZwQytlSUxFSGZBancra2t0cmU0T1NKOW0rWG52VTZocjhzL0s3V3ZWTHNCcEE3VjU3ZEVDdkpzYkwwM283RXQ0eVNWOE8zWTJRem1WdXRQQStaWUdtaXN3Sm85aisrTG42MUJrcnJGNm9qY2hSejFuSDkyVVlSTnNxaWFIVG1QbWVOKzFZV2E2QXlOV1Q1QjdSUW5RR1NhWXZEbkFsNUVDdGVncDZGeklEOW1qNnRpTGlHdTh6d3VZQjVqVVV0OWJQMGNQeTU1MzNQNVBJWS9sNzdQNzNsZHZiZThtUHFJdDNnaThKaThUeXVUVTV5c2sya2NnMmE0QzJLR24ySzRaWUZ6Z0I3ZWRKeGpwZVN3aFB4NUdHNkpQWGZoR2t1T21TemlTWXQxMUJOTVphRW1Xd016S2Q1Ri96UXZTVm4vbWRjdjg3MCtMbUd0ckVCdEFlbStMR2FVUHdlY2g5NVRvOVZyaC9rMTJvellxemN1WVdnalR4MlFvTW1mdDV4dmxueW5SSTc0L1UvUXZzelhFemwyR3FTTGRkWDVMZVRiTzk4WnpZZXF3YkZpVzRFQmdIZGptMUdLbS9iU0wrQ3FlVHpCbmxtNmR5bk9qamdmYkkvOWZHMU1yVVorRFN0bEdOTlNIaDYzMXNnY1BIbk9ZZVBGeHR6bmExZnRhMHByVytxalBJOFhOZkRZNWJpczMyYTRDZUd6K2prMmc5dVkzRzlrKzZ6NlhmN1YreERpdmJHajhmTUI5WTlxTGVxQzNRS2Z2SWlJNTR4SU1HUDFrK0svaTd5RzRZWkwrelRMajYrOWgydytyQzdPTjU4cjJ3Sm04d3lmZ0tlMnRrSFh6Z2hZbU9DQzFaQ1pwZUE4QkUxQjhNVGpDdzJFYldnTTNLVjdYWVA1YU0vUnROQ002SDlMa1VWWDkyRUVvZlpMYmJKby9qMmFONHN6bkdEMVlSdW85anlJN1VaR2dIMkVuamtRam1hekQrM3I1TTBmOC9kc3BqeFlJdEozN2NSWHRWMm9QbXdGa2ZHUEdkTWJ2VUtnemU2N0FUUGk5ZGJGS0gyWHI4MEpFYmpRNnVXMXg2SGFTbEJNbHErT3NROHFNUlh2Wm54NWJjbGVzTDVWS3dVYmNoVS9MWmNMM1lURkVNK3ZESGFoYTgwWklaU3hDTkpzbjRuZUxSQVlBUWtxeHh4UHhMNmhlNzR6Mk9FWXJWRkRpWUkyeHh0bWUwZk1GMXA4OXRsZUZQbGYrcHo3cHY5NjRQamNoKzNEcWgxWDIzZndVeHVvQzVzbjF3UitCbmJkbi9sMS93bjRzbHlEbGVza0k0VnhpUlRtOW1JYnppOGorNnpzUDljVE5Ma2t0bFZudjRyM05jbUZ0emlwSWZ5WjdydE1STXZzWkNUNkU4NTdKTmtMNG50QnFyY25pM2ZpR0NhMmR5VDdBMDlZMVdMZkNRZm5pZFR1Z0R1UkZwaDVYNE45MmY4MldOYWNRUEJKNmxuT0VIdnJ2SWUzbjRZbXpVdXNpSWtkZHFiWUljZUE4ZXJrUk43Tkh0Z0VxZDVXWFZ3SDRFcU5GS2wyUTRvMCswTnpuZFFXanFJZ0RrbG93RHl2RUpsWTRPYW9VZVNNWVpyT1U0YnpoL21yZllGUU5EeHlmakRnSTRGcnVJTWp3OWdQQmE5TnhPWTNSaXZBYXBpZExEOHZ6RzlWa0tRWDk1WkZtS2llSGdYTGdaZ2ppUXArYklIVmdZSnBUQ29sY25TNnh6djdsL25uNEwzRW1vNVZXN3NSNXlDSEsyay9aalp3REQ0c205M2x1dm5mdWEzZjU5eEFTeEpoWnovMWxvdkNQSWp3YlVBZXkvMWF0QU5lb3pFVHl3QitxTEVRYWFPK2NmMzYybmpJOTA5QnVFM1NEaXM0UHRDY2NXb1h6d1BEUEY0aEpQNGdBZmxOR3Q5UzVPTENyZ05QVGNXOVYrcHYxNTdWTGRkVzA4R3I5M3lYdXVvSHNZVi9rZWpJa1pPS1MvUFhYTE9mZVF6SWVQcktjU0ZKaXJ3Ky9XVTUxdVoya1BIYmdQaUZ0bmtiTTZ3YzU0L0tPQUc1d05HN09QSnlUbkE5dnN4NEZ0UG1iUHFjMVFhYkdHYjNMVTMwVEFxL1AzbkhTYWNhZ0tOa3VIRk80aHNQcWEzWXNQY1A4M1FSV2dJNXNoSmNFVm1ValNsS1BZdmxtV2UwTjlzY1I3UlovTVlFcVdLdWt1WGZNRXZZT25JdUVWTGlVdWphQ1RZQmw3b3A4T0lJMi9jc1c2ZUYva1puUzRMdWNNMXJxZS8vL3YzTU83L1BCZUE2U25YYi9KN1hwN1c2VEVkZWdyTnZJdmFpSW5namM5RUowTjEzRHZtY1o3WnYzL3Z4Nm5sTWZlRTdLSllYcWhtdFVld3hMcTJ1eUM5eTBXdCtmcHU0YVc4UXE3VnpUa3FZWFZNQ0VPeStja1lCYzgvNUZKMDdrdXAzK0QzeSs4OXpveEt2R0Nma3ZTSkNYUmV6YUJwei9rNmY2L1Axb0hqb0RCbzVyMGpJeEp0VXhwbm9RNDNKVG5LY1psYVhxZmd0T3dtZHhyZHFIOHV4emNOS244M2ZheFVtdHBIWndUc1MvOGZYaGJLdWlCVklDR1Y1YWhUaE9DVDl0bjdFVFl2TmlDOFhmQjZvT200ZXduei9nWENCTlZIN29MWmtpdU5XVWptM0s5M3p2dmg4c0k5T09Lb1NCUDMzNzN4dW1SRzl5L1FtYTJNNFRZMkV4OXRGV3BFYjVHZTF4UEVxQ1BpTkk0K2wyYnhPTzlwNjd1QVh0Yjgxc0pVVzl4MjdETjl2a3Jnc3BDVHFRc291dk1JM2RnKzhMVllQaTV0RlJ6c3RjYTlpWmoyYkhSZkM2M1R2TVdFQ3hwMzRiQ3BSb0c0SmFpOFNhV3h2eGp2UTJ2b3V5NFV6QVFpK243akE0QUtabjd0ZWdYUWQ0Skk0RE0yNXlUdmhMSml0WUhrejQ2aGI1Z0xjL1NWd1crYThKYkdkQnNxMmladldMK1JhWVQ4bVd4clRmTnB6MThpcEdLOFIxQ2Z1S3FCYUYxOXlEOHlkbEhEWS9ZWEE2dmlqekliVUY2UEp6NUpIZmZ6eVJNeXRFRjhoR2c4enZsSVFwS0l4UUhXTitiQ205eVlFQTMxM1hSUzhoaml3YXIvU3ZBWTdSb1B4d0F5UEw1SmlMTDZqTlpBVGtzdjRIR2tSa2NocmpxckV4eXBxQ0ZVaXhaSzQ5ODhYa3Z5RlhMMGhINXREdmtMejFtT29NbjV0eG1WUHo5bW9UNi9GYzJiSWs0cnhET2U5NFR5RjB5dHh0ZEh3Nkg1MHJTdjhzL1hGSXlGLzYyVHhFWnZiTlhSbm1NSThkdFozeXVvSUlqNGI1ejc1cXVBajUvWEJwaDFmaTQvbCtXdDBnZG1vSFhmbTJFanVpNmhOVFBXbWIzNW41OTRjTWs3OVdaYnZiWEdUY1FGeHp1UHFucnpqTWU0UTFUZ1c1N2Y2TTEwLzRUREtlSWt3RnpmRWNVU0NtR1F6aWJLQ1N6Sys2enBQOGdmNGt0L3hPVC9jVTF3c3kyR0hicVY0Vm95YjF0WnpoOTk2TENmYWhpYXBGRVN2Slo3cGFGZkZaVC9VKysyUWhJc2JRbDBscXprVTZuZjgzN213TnZpT2pRYzF1QkVKek1QdURYcTVVSk5nL0hNY1M4bDd4c1VlaEJBekxQQlljVEVyd2ZFZyt1eVBNbGdab3lHd2ZKN3pNRVdPa1dKNmpvdWNiWXpUcVRJZTlmbTgrYjM1Rk9UbkZKZ1ArM0hIc3lmVno2d1hPeEhrakk1RFo3UzdWVEJRcGcvM0d0c0VkUWM2TWx0N1Byc08rVTJ3cFBtZjJDZmdLL2llREduTXZndVdJRW9GSWxac0R3Qy9ILzN6Q1VjMitFM2duOEd4M2N3NGE3cWp5QWZ4UjdvM2dUTk4xS09idm1sTDROV05vdys1S3RSbkZyaXBTMkdBNnduWUFmYXp2cUFmektJVmFvck4wUzZJaldVbW1HOTJwaE1EUGZFOGd3VE42cm1sT25zeGxCWmZmcGV2bmVQYXpXSUE4ZTZzNW92ZzFzMS9hN2FuZnJIYWR3cS8yUVY5a0JTWjdCMGkxV2I4Zkp6empYRW02UnZQSVVsdTB4N3VkTDdrNDJIdzQxZEZlM2tkenhucDRXOGd4dnNoWVQ2WnZsa0JweW5iejNvVmVPRXhqejNOVm9MR3lzWjNOTkp2NjZ2UVVTSThVd0Q3NGpuV0JnVFhIV1hydWRaRm5JUE1lY0NxeFVYVVJsM2thTkJIdXNaVmZhNnVIVEE5bmNWSXRST0d6Y2h0Sk5TQXluK2Y2UmprZllNS1RxK3l3RHcvRzJIS2N0VUh5QWt2aXY2Vjg4V0xNeXRTZVdKWFgzbnU1WG4vTXpPazhIbUc1YWZuVkFPOEJXNzJwaFB6RU9FRmluem5BUDRCeHhrZlpOYmZZL0hJWUlkZDRQOGdIM25QZ0ErZHkyc25ZTTY3SU80Si9zeHpuaEt2V2pmY2hWQnJpNkl3bmhUaWZ2dWFXT014ZEFkN0VIbDBob0szU095SnJPY0cybktYN0prc3ZvMzd2WHR6d2JLWW80Qnh5K3JCV1QwajE5RWJhMnVjdGlLSUgwNzArd3ByQ3IxbHRzNFFQd0J1SXdTc05NUDE5bWY2VThhTDJBMGp6czNZOEowOVhmTktjV0RRUmNqeWw2THV5TU9tWjFKZll5aUJPaEU5QjQ0VmZwZ3lQYUpNWTJ1QklTWUJqcGhDTFo5ZU15UTRCaDJ6U2o1M2FWOXRHdnVndzJxWk5kK2hIblIxQ3p1WlRSVzVMSWpsczNxeEV2RjdqMEsrLzdqUFhzTE02MUpYd2lvdUhaUFhXWmNXb2Z2V0I1MnRCZS9kaTM4YlJTZ1RQaDF1b0xZUE1WMFVCWHptc1MvRCtWN3Rzek14MVpwcjlaU0pzQlo3VVNhSlVVelhTcHNYTUxmdjZ2cWlWbnM5OXFqWHU2RTVkTFZROVBuM3pyVnpTdmtqaTZ1elB2R21aekorVTg5OW1iNnBFSGRzT0g2akpkVWphZmFtWG5iMmhTYlo0NHhwbFRFZWg1NEUvOHpkY2VjWi93M05WV1JxODJkckhUU2ZZcGk5YlA3S2ZxRHJTYzlxdjYzdlFwWEdDZ3ovbGI5L2VXNU96OVgzdUV0eXZUYUlZeCttb1duOFlqUG9pQVFTNnllZEoxL3J5UnNXUVRPdVVacVc5QU9uUHR4VDd1K0FiN0V1TjB0ZExIYU4vUHNqT0VmNS9zTUh1WERxOVlxWXhpZzlSNDl5bjcxZVM3OFJqL2UzOHBVeXYzRVRyME03WkQ3UGZTbGpaT2c3TUErUkIxcDIvUHJwZmlyNCtZSlUveWVzZVhzdnhlZE16MHEvRFR4Q0RacC9JcmUzNFhxSUc1cXIvamxtL09QQmlVMzhNZE1CbC9xdzhzZXNEdHhMckgzOWRhVzVBOHM3SnR2UTBYN2h1TlhFTXlYRFlwU0VuNi95d2hMNm5jVW5hdk1Nc0RwYVUvdDk2cE9RQzlvUllBTlBiV2dlVjF1azE3WDNpTTJyWmp6dUVDdXFORzdNUkxjenJBaDlyOTVZN3lCWDMrQW1BVXd2MTM0NDlzeVdFc3J4OVNYVS92YzY2NTAzZzlreEdoc3M2YnUrTTMvTW1WeTR0ZkJCL0gvME03UERvRjM3Y0hiTnNoaWE5UzZrOGVuRmRaWHE4OWZSRnNoMU13Q0xJUDM1RC9EWGl2K2R3eFVKcnFGODlvdmYxN3Y5SnZCbysybWd0bEtPbXp1R3dObGlIT3ZjQjh2ZnRJS3d2TkMyaGxtRXlIYzBFaXdIT0ZSYnFhL2FxVXZ6SkdxN1hqYzBYZ051UkhxdlB2MS9nWCtmNlNiWDJ4UzFlL2pNMjVqRktzdzNzK2YwVlZ1VG14T3FIMHQ4ak0vdUJvN1lPM1BGMXNJemZKeS9qOW4rVDQ5bE12eENEWTdBZC9uRHp3SUdTOVEva3RCUlpuUS8wbjMxRHFQbldxVE9ubUc2U2RBVEo2ajlNQjN6bWduVFJRVHRRNWF6bU1ZeGhCbTJVZnJHOUQrRmY1TitYejNSeTZiNU91aGVXakJMeUxuRzVHMVNUZHpGVGJvOU4vQisxSnpia0tzajM0eEgraHU1bjBXUC91a21MckNzZDMwWlYvMDl3ODcyMnprZldLQkt4dDZnSDlXQW5IbkljdnZraHJWaGV0MnVwYUt4b3VCNG0rQm1tUFNkek1kT3c2NmxYTDBmNlJ5QWE5alZuZk9IdXU0N1hkWVlNUzJKaFppVnVhTW1hNm1lS0JObjNLUnYvQ0dzWUwyOHkzUDF2UzNibjZ1dngzbjZ6dTUrL1UvU3lNMzFuM2xmTWRlM0RZODkwOUtnZmpSZDNkZTN5dFlINm12ZU1vNTQ4MU56cjdIUVpJZDZMK2hXUVV5YTZkU0t1aTlnWkFvYTIxeXplanAycVUyMEcyZjVPcUNHdFNqVXIxaC9oMkZ5N1lUNjdqQzJrd0tXVzFaM2wrSHp1VTBPVkpKNHFneEhmZjJ6akV5eXBPdno0elB4MFZMNnhyZGZQNnhoSzI2Y1laZlZieFh4Ullvayt2dzFzYzR3cncyeldQRk5XamF2aGU4WCtsWVdDWnIyaHVzRHFzaTExbWhacU12bWVyOVNPZktZeDdHNWZsdytKK3lOMlF4Y29VZldDSmJBaWJiSDZtSHROUmYwN0toTTEwNVNQMWpHbjk0OE8ySW5OTzcxVlBzRDh4RDVOWGc4a0liT0pKOVY2T283YkpMNTJ6amovR0NhWi9JYzQ1bldkc1lOMHgydDRCMllyVG52eFUxRFI5c0E1cE91cTdzUW5ESWtpRm45cSs2Y2dLdzJBNjluTWwyYytjMHpFbGJRSENnMC84cjJiYTYvc3hiL1JuTXpEMmJuQ1R5cmZFN05OQmVEMmNQenA5WEFLekVodFRBaTVJM2pmZ0MzSzN4UWZsYlpHUVFleWR2ZmNhMlpJY2R1K0dickErZEVJYUVaN2ZqczBCdzM2VHQ1MkFLUFJ6dC9wNExMaXVZNk9EYmsvT0xwekJEVEoxNW44VlFXUjhGdk14c0k5ZHBQM0E5aXo5MStKcGhHWnZGTVpGd2ZESnVjOWE0eUc3T1g1aWJudHBYRkVqR2hkb1JZelplU2ZnNmZpUmRuY1RoU0hnV25zelg2MUxYTDkvVE4rODNJcjNGcWx3WHZNSzgvWmpGaVlMWTJ2ak9vVWFzYnBTR3I5ME04Qjd6eE1Edk8rZHk1M2Y0ODIxczdic24zdm54dlRFNmJvVHRvZU02QjNNUWYzUnhGbU9zdVEzNC96czl1RU50TDZLa3NGL25zQXRUWHFIK2pzYisxcnVRS3pmSm94cGZpT1lNVm4va1hkcUVKdlg1M0lHVVQ2cjZuOEpOeVhlbjRrbUhNb2lBbXh5b01kZjNlaFA2RVZXWHZ1ZFk2VUZ0Si9sdDJDVnZHT0M1NDNZVGpXNWxOSzJENkFSUDVrTVdZak5PWTRlMUROVnBqcGtHZllaSWdIaEFZWE02THdUV1BxblNoZ1p1WjlkczZaN2dWUzVyWHZQY0k4L3N6TktabjNkb3lib2o3NFdGT3NEZzMxaFpRakZ5TDRIaEFDdk1WVGFIREJuMGY5eVhwR2ZRNUdSN1JBOTBUbTBqMTRuTTg1eHlyQ3ZTWWd1VWdyMmM3TFJyckgrbVp4RTNBR29uNWpRWnVQbjYyOWxUcCtmbnNjTUptRzdVRjU4a0VQb3VoMnRvR3BwR0NMcnRzVEFpeGhkQXF6dnBiakVmcmhNdnlFekVqRVA5L1JJOXF4REJlMSthM2s1TTRhb2ZqZzFhbi84RzVhWmdXdFlQV05OOHI5aGk1NWhkZ0ZMZ0dKdDA3Q2w0T3BYa1BQdGl2eXMvd1IvcTJuU2dLWW1XVDY3K1hjais2eHRDellQdU9uNzloRGEwbnB1VTBnNW01SmZqWFRZYW5OVnNLNkMrNmRIMkRwSDVmVXA0UGo1L054VWYyM1hoU3hOTFNad0dNK3hxWmRoSXlqRVphcUJ0STkzcUtuS2RGTG8xOHJ5bTcwTkVhZllldnZ5UVc0Q082WUFWdThBL3NyU3lmelA3TnkzM3E0c1RXZ1ladHZiMTFXT040QWpxR25ucFFrQWtjaTJ4T3M1S2Y1bTc5WE5ZdmVQcklPcFZtZXBrZk9zR041TGdaeHFOWFoxOWx0WGlHOTIwVWNNTlQzelJVc1ZkN0hkRVRBbHhOZ2xPT29aSmZ3LzNOK25VMXVGMC8vTTV1NnZkL0ZFdFJGMThvTjIvMGtiN3hiWGpERy9oRUxtakhDcTdRVWgrM0hSNHpyaDAyazhoOWZLc2hyNjFadUVkV002YXhNZHZ6bisrWEcvZ2ovdGdZN1U1bldsZyt6dU95MDc3Mm1NMVMxN0lIN2d1UG9UNTNMVzdBUjZ5bDhiVENQdzBsUHkrTGpmZ1h3bFA0cHBGaTV5REJyM0EyMStqbE9XQnhWcGpFb0ZIbFdsclBISzFSakVnUTI0bW5zdG9HeC9wTDhaKyt6elgzVTkvUjVyaHJzMXltVzg3aG9ONmY0NlB1cjNkZEIzdDFDK2JxWkJhRjErV2lJSmJTUVU1d2syTmJwTGlnaWh3S0pBbWZYbEw1OVNKSmFOcEw1RjdUeHBTdXkyMWhSb2puRVBlcDlYQnVRM2ZROGR4UlZITk9xTU81NUk0anhzTlNuckhKTWN6VWptYXpTUDFsaGkrcW1rMkd2ZXFid0NHMm9QZVhhMThEbHJYSVpRZm5obk54a0RBdGNTelFNN2RDanJFSnpVajdGQjJEdjJCMnBDN2VXQjdMK2FsYzlQOSszTXcxZk5DSE9jYk1FUUUrdDI1TkxaVk85ajNnZysxMVNFZm9TMlY0VmNaVndXSStSMnR3TFR2byt6TitvNEVSTEsxZHNIelpWTlIwVmQ4QkhSL1FRdXUzOWFibldnbjFPOWx2MHZ5ek5NK2dwMWdOVTg5UmpzQkoydFlyYW11U013UVhacGRIcHQzd0hMSTU0VGppL0tyUTQ0SDREODZraUhkY3hwc3NoYlBoejBLZjNUZkozTTk0b0tFbXZFQ3VUcGpteFFQbmFRQmRzMHJObmZwNVhnMjgyU1UrWFJVd0dJV2FIOE1FaVhyb2U3elp3NmZZR0pndmZiMXRab1RYTFdIdjJReXJ5bXNpMEJNNEluZlVZRFZlaTlCM0xEU1dQQWMxcnZ2cWR6d0VvcitROURwc2h2UUU3NUwzcGxTN0VmSzZDWnl6MkVzK1I1ZFRzdloyQmxjeGFwYzRXQ0l2UHBCeWJiWlhtQm5KZEZ3azZ6ZFpqV3JUNnc0VU1XL0w2OGpiUWc2VDlEcktEdVkzSEVOalhPbzFlRHZyNDduV09CNlJ0eHUxTzhhT3RrQnVNYi9Pbm5NSmMxbk53VnB3WUxCODB1QjRmN25hNGsxWSsxcnhwNGdYYkExMERtOWRCL0g5NGg1U0J5dmtLQkZnRVZ4cTg0WlpyQzd5Yk1sY1gvZ1lxTXROMU85VEZCc3B6ZEVMUE9zbGZ2Nk1oMzcyT2ZZSjhvZGJOV3hnRHJSZ1k4RW5Ed3Y4Y1dMK0dkWnFKV2JMSmRjcTQ3RC9wUE1pWXRxUHpWbGZxY0dlbkNNKzd3ZXpLcDg0bTFlekxucHJ2Vjg2ZHY1TDYwRy94N3dNMDdkSWIvUmZQNEdIb01BMWhKdWpGZlZaZ20rVG55ZVlVdzdpMW9aL3JsNy9vZjA1OWlUNGdINVVRV3VuVk1QbFBNc2l4bVZ4L1pqeGJNUGZTZmFBaEgzS01XU01iL3B6NWtPWVZ1OXQyblB3M1FJdWxIUkUzSXFhZGhURW81VG1BWjlrRnh2SWpSbzM3dDBKL1c2aDNwWFo4S0xtSCtRT09XOS9KTjJ2eVBYQXJ2Q2tGK3d0OUVJMTRydHdmajdwUFk5MlB6N25QU2c0enZxM04rNGpPeEY5UU5Cb2RhMWZUSzhzaklKWUUzajREQXRZd0VVOHkvYW9NajVTenZ1RDFlKzExbGtXVDFiREYyeHByQy94bVFTWjlrUDE1eURHL1JldHU5Z3hZck9POThhL0dTaEd4R3VPU256TFFrdmxFZzhPTWxza1NQVVpjZ2RyQkZxSGJIOXpuSktZeTB4Nm5VeXJSbkJqUTE0YnFtVEIvS0RnZWg3c3NBTnhaeG8waDV0S0RtSDFzTUZOT0F1enQ3SEFTMlJyQkhrYzliRkJiQjloWm9ISGNjRGpDZm83MWkvT0ZmU01WU3YvOTZXZENCNEpvZW1OMVh5V0dyU0ZZRGJyRHJXaE9uYmtMOTFyaU9hZmF4eUh4M3Z6MG8zb2M5THoyaXhwS2k5RHgwaFIxNHA4Wno4Tll3TDY5ekF2bW9yOVlxUTRadC9MK2Zqc2RURGpNenRRVDl3WGF0cE1JeGg4cllIV2pOK2I3UENTNjQwYndtNkdsVE9KazlpR1dKSGZEOTF2WUdQSHBUNmVyazg2aXlubm1reDVQd0Q2T3FMdlZkWFhrdU4zT0t0ams2QkNIUWZIazFKczBlc1dubjhHZmZXc0hucjNHdit0L2czaW9peldvR2RzQm5FVHgvUFRlQzhvY25NdTdjMW4xZm13YWF2STJkLzRITm5aZVVFdUlyaFVlNERlS3B0TllQRnZodTNzUzg1N1NlaFNGV2I4a0JLb1VybkVsc1VSbjdTZVBOZTZOWWNxY3V6d3MwM3R2Tmp6SXZjSFhEQ3ZmNlkwbHcrWjVweGtMZ1V4ejhleFVGOWNhditxWEdxZ0xYempIdjJRUmxJWXR6YWhvNUJBMlJ6YzE0M2t1eXpwQUpSclZsd2ZPVlNqSFRZbm41VXJyVVB6UUc3TkxYMTN0TW00cEx1REZXNWFqZFBQRmZDMDRPTS9JMGUrZnk1eUlHRnNiNm8vSjdjdit6VFdvR3NscVk4aFU5ZXFvYkh3WWI1QUtTMk9NMzBmZ1ZFdGN3UnkvWDdHZzBBOGlQbVozb2JWelBvMmdBbXVtbFgzMUloZ3B6UEZUV3RSVlUrNE5TNWpYQ3ZzL2s3NnZEd2VhQ2tCNEovQno1UzRNekx0N0dxN1ZRL2pXTmMvOFprbnBnTitZdzFNbWg4T2VIN1QwQkJjMVprOTVjOFdRbzZLWWtQQlhWNzdPOUVkZjJiOTdRSk9rdlY3bnNmN0thSnh1RG9TV3UvUGswYnJSMEh2cWF4dHlHZW9KTzk3NDduV0VqRk95WXh6a3RzMnBzL1Mzbk1NTnRocm9TZk4veTdqcGViYUc3RDNQOGx1UTkzdHhoclVLVzUzdE9NOVphN0xuOW5yR25qYkcrclN3UFU5dVRYUGdQTTRZZGRnejZKR0pPTVJMdktrc3prZmZuNEhPK3pZeHpwelRwOFEwMS9RYmo3blh3cDdTaksyNHJaSDh2clpPWlQ4dkxJT21nUFpXSFhiNjlwSm9OcU4rNStCT2pQSERkWURxZmJSb1Azd0wrdWpWWHRmbDBlc2t0K0lhKzBWZVZ6eStuSm1KNDdBUTU3TjFiN1hyTXQwSFBoM0dHOEVZTjgzeUVHTmt0WU02SWwxMk54L3pzZHBYZGM5TDlwR21PWGFpUGwzcnYrMlpqTXoyZnlheURPZlhqdWNSNTgvaThEd0JLbStaMzJTUVlQbGtVeTczM2VILytTZmhacUs1NDRZQjNGWDMvaU9mY3htaFNYN1diVnFNN0k2QlpjNDExMTlQK1o2Qkg2T2I5NFY1dHhWM3gxUUc3c1VPaEgzNS9waSsrUlZzbC85M3ZZWHZpK3dXSm4yVVQ3TEorcDczQjRtbjhBdHhyZ1FPMGJqSnI2Qnd2ZUY3amxpZFUrNlY0RUxJSWp0T2NTMk1saDY0RDVVb3ZCcEJUVjZORllhdmt3L3ZhNjJHeitUdHp5enpiOWI0Z3grditkbzNDZTBNSk43OC81OUdzKzMwTVpxSEFoYWpuNkc3azB6Q2c3SHlMNVF1L2pLZUFCS003MzVHa0t2VmNUV1lyMDJVcm9Jc1QzM1hQdkkza0dHZTI5Zzlmc1UwLzlXSjB4N1F1Zyt6NG94OEw4T040VnNYYUF2Nm8yZFNrejNOdGZndktvekJuRkg5bHpUdTNDRjhocHA3VHo4cC9nZWY4OFJOdmNsalpwOHBvTDFYZ1RuNEdmbTFhLzhOeWV4SFhOTkZENlRuK080UlA3SGNUYlVQckFaaUtZZVZYTXkxY1k0eTlkdjYyTUg1R2RWUDdYMkpUT0xLbGVmL1YzajRDQzJJVzZwZVViR3lHVTk4UnBhVzZuNFRrbTdxc3JXWmZnT2NzendtS0JmREp3MUNzTlhRVHg4SDIycnJyVUwzVkZkWGFzeGJ0cU5rcWFWZVlod0REcWp2QWJPcm50UGptRTVyZW5iZXRZc256SG1ucHJOUzRJV05XREJ1OElYWnJibUc3VkZiNEtqeXhsdW9VNEZ2R09QSzhFWnhIUG5kYjhOZXJzcFhKUFZVQkplM3h4ajlRQmFHZUJQSFUzRHFrWm9QZ042MURTbmtlTDF5M0JWbXhQOVllcGZqeXhIV1lEdFpqeVFFdjBDNlpwRll6cmhuR0pqQ1o2Ty9wZy9jL1Z6Ylh1R3JuanhRVUpIb0hhT1FYT3hKQlM2eXAwb0N0VHBMZnRLYU9GeEhZaFJ6M01IeFI3UjY3alQyYjdNSnlyMEh0VnBZWTRoZjA4eU1kbHJVeWQ0UVRxOXptQkh6NW5YSEU0OTliQkdqZ1oxOFNBMkVtUzJ0cmZFWVpJMWxiblEvZnRFcnVSY1c3Q1FBMEM4WVJMQkkwcjkvQzVVSDdMbkQ5S2NRN25JRFVoejV6QUdEQkxMNXgyUzlycWpuYS9hU1pEcUtkY2RvdWVzaU4zYjhGcDluaXRLY2NCcU83QVR3TmYzZmZvV0c0VE5qVTZtb2RuNmhZQ0hpZnFLZGNTNHN2a2VCTTE1cGpPQ3pPOTM1cDlTb3JmT2dlQTRiUGhQcXluZGgzSThtaVI1TmUwRU5VZXJIN1BIdytmTUM5Rjc0ODh5ZTd5b2lmcjM2MkNGS1c3YSs1dDBzRHI4dTZtKzhSMWxuZmU0WUovUWZid000cFlTZERsZUtiUFhVQ09UcXFzWGZOS1U1bEpCckIxQmF4czRkck8rRS9jekQ5TWh3Nk5FdVAzNFAwVTlUdXA3cE42emFUL0kySlk2T2piWU1SNEsreTBkdk1yZ09mU3Q3Mmd2eU5HV29UbjkxbnZxZkE2dXhURWV4dnhaZWsvZWI4c1ZnWjNXNHJaNm1iSkR2RWN5ZGdlQXlRTWNaOHc0ejN3VCtQSjJFSTlRVzlVTWs1NXBFZCtVeEhNSWU5ZmxYTHJPd3diNDFBeW8wOUY0TWVaYVNxSy9sR1RjS0UycjRUbDdzUGRCVEphKzgzRFh1S1h3dkRKeHk2dFBmWkxFWjJ2NjFaM3ZqT1pEMWRoZzBOZmZmcVovL1RtZWpKNkt2OVhyanBRZ2ZwanlPWlVTVDhDNW1NTjNCOGZRc2RQK1REZDRiNTd4QzhiMnduY3QrSXh0VzlZUHFBbUpPWkQzMTJiN2lzZTlNdjdWc01manNZaWZPelFIYmZndUlvSW4wMU1abGhSbXFla2U3UTdtdm1sdlpmQ0RmNEd0b251N1FjLzRqNW4rOW14c283NjdEaDIxczMyYlAyNS9qQjkrOWUzRy8veVlMZjdSVjdaNjMxNUhmWGUxNzc4dUVyZXBQVDZuMzcvOVRMMFcvWXoxK0NuMWg2M25SaGJITTA4SGMvazlYcDJ6M3dtdm5LM2o0R2liRWZXclMvOFduU0ZKbk1MRU5JNkJNbHBSLzR4bzNNNzBONEJiRTNqeXVhWkhyMnR4aklxUm5PN0ZBcmNiZ2JQR3VObE9ZdGVINlZEZzQ3dURodThjSUlmekFEc1BmZXRkend3SjROMmxlQkN6dUxYeE5oWmMvTlFHMzc4dUc5QTFhZ0tud0UwMmExTDRQbUNxNEJsSDJZd1E1TlBMbHluTlp6eDNSS2c5Q1pxREptNWFDN204R0RHc1JxWlhMdDRIMHgybi80N053eTRFYlRJcnhjMVF4R1dRMS9jZGtnaWVSams5NFpmcFNDV05HajJ4R1ZaYkcrUVlsYlZLNU5qcFRUR285SDYzWWEzWjdIdHU3Mmt1YzJxN0E3TzF5R3JCbVk3VFE1YjMwTThNYmQyaXVXaXdSQ1NZY1h6L0tROE4yR2w5aDdxTTd4YzBJWllFenJpMDlrWWVWM0NjelNEQzhNNk5OUjVuSEZVUlhpNTRmZWFUOVp3Tm5kQmNMbER0RGVjZUtjMlduRnRmVmxlVWowVjRyeGZXOFJQeHlzVmEra2UwREg4VXJwTmozamdQOXNtZWtPYzlQY2x0QjNONVBjSnNSbisrbXJwa3kzMHRDWitOemRZYks5OWUyZzNOSGE5eC90K0xmMWlQbjR6YnB1ZWdjNGk4Mk43VTRmdjlxSTdhaDNrdnozSGZxS01YejdFSTdyNjhQd2NtRWZGOWpWNU4rWDkyemkyOFpwZzc2ak41SGQ1cG5KNnhlbnZxWkExN1R4MzFVN2syYi9yT3U1eFI5WnpER3RYUTMrTjRyVXdQaHZOb0Y5L0pwclFuVThBOXpuQnp0SkswSDREbi9qRURIb2tWN0lPWjlxZXJzbDVlWUJwelpMZitmQjdyMy85c1A2NTgwemcrczFtT2hQcVhWOU9ZSWVkd2ZKYm5DNDZ0bVg3MDNUVTVlNTN4NC8vcFBUMnVhOWFsSkhoUC9xYTZWSmZYeGhYNitlaTIrS3RyejdCSjVoT2h5eHpiaE0vQ0ZPTWY4TjA0dHRmVVZnY3pmWUdsK1F0WVRnOHpwQTdFV1EyYWsvVm51aDF3M2p6TWVWTzRIemlmeTNXTTRWaE9oMHZVVkgrTE9tckp6OHltTzdmOThBK24wZGs2TWMvNzdOYi9HYlkzVzljK2wvTXA0Zk5zOGF0Ly9MNzRYMTEvNVRYUjJ6QlVyUTNVTnZNWjFKVFZRY0dXaWRycmhzM1NaSDZwZ2RVdHdiUHdLTWQ1MHRxZ3NZZzM5NnkvbzBacjRKa2FzNzVmejlRSWNrWmM2K0dyZHZyYjZSYXJaSWtYSk9GMjhHWmR3N0dqRGJtOXkvT2RMclBQUGRNaTJHdzFzeGlGMmRxb1dCZVZ5amRjUkFESE9OTjEzZytIR3RvN1crNFl2emgrYTV2NWl2UTNySVcxVzBGLzNzTERzZUpuOFRhM2Z5VmJPZGIrL0hQeENIV3k1L0ZtOXpNZC9xL2VzNkZyYlc3Q1dOcldTNkUvTGVycWJGYTVuSWVLdnBMZ3paUFNyd3BTZlJWMlIvdmd1TnIxVlcwSHRiN1kyQWZkbHdTNVVZUmRmWVBHMmk2SWc3dGpiaUcvWDBURWMwWlNtblpuK0ZlT3lMVjZ5REU0YjhYaGlGTjk3cmxXQ3RodHRtWmcwek1lM2ZGZWpxOFRjcldIMDE1MnhnM0ZNRUxBUFJHaHRqNEdiTHc1MmRxc1pqRWQ1cjF1OFZtWjl3SDhkTDRNZnhtMVU5MFJDV0s2RGc4clI0a2UzTEZTT3BkOVcvbm55M2l2dml5Vjd3eWZQQ0o5RzNxWmErdnhuaGlOT3R6VTBMOTZ2bzlHM1B1WUpZeU5qZStNQks5RUZVNDA0MC82TWN0aURjN0pTbU9RVFBPUnhkU01OeEQrTEd5NTc3Nkl1T1ZaaHErcTE0NksrWlc0enJyWDl1SWV6NE15L3BXblJxdlhEbmt2T0ZpelA1ZSt6Kys1dXA1dnpUenFONytoY1hSRXppSHVMMW1jSnBObm5hd1QxUHVBdzdIN2t1TVZ4NWxlMXdLTmRTdFFHUTlqVmM4Uk9DTm9ITXllWjR2VkVlSFBuVitqSFV6LzdPNm5QU2VLZ2xUY2Y2RzJuQzdZdjdzaWo4enIxRFdlUzd5THpXbXVKamhub0thYjVudGRjSERCUFhmSWtmRjVWT0dEc2p5YlBVZk0rcmsvWHh0VHE1RmZ3MG9oejQ2ZXpjSXp4d0x2eHA2M2xJT1g0NG5xdkxsNytONHpTK3RKa0dzZG44ZUxaK2thaE5sYUkzUHc1RG1IalJjYmM3OHBjQkh3YmlaKzE5cUZUcmpLK1FjRTl6cDdadWwrcmpnNy9GblpIbnRzL1J3L0xndlhXTUl6dFR1bDJnUld5Y0pyRENKc0htYWVNL2pGMTY0NnJpclZOMHE5cGZYMUdrZWpxTlYwR3F0dUdKWWs4MW1iREsvQ1k5QUNSaXJiWnhKKzk2L2RoMHZRb2JVd1llY0Rha0xWL3FSb3Q4QW5qMDA3UXFhZHNwcFM2ZDlGcnJkK3QwL2pyR1p3NVQzb3g5QUpsMHpEZjhTd3I2OTNucVV6QmdwU1F4STBSd1FaRER0YmlOTlNqcmZsUE9ZbERwVHMzb0kwdzFJa3lBM3krQTMwaW5uL0ljTWZGbnJ4cXIwUGM2MkRkN1BTRmU4OTQ1cjJIZTBZbXNaRzhEcHh2cFVFcC9vQ3Ewb2s4S2VuZFo1N2FsUUtYL2VKR0FxOTZLdFpmeFkwOEpRZzA0SmdhMHQ5QUY0dU1zM2R2a01TZ1JGODVocHB5RUZSNkJ3YXorTjkxdS9rM0ZjWlR6eVBCOWg3Tkkza3plRWFwSTVIWXp0Nkh6TDNuYjNQUHVPRzMrQW1vVG1vaUZQb3U5T1lUaHZhQmZGQWdvdERKM2hweTJnOWJuc0cwNXBHSFpKSVlZcGxZaURtYzRlaFkyMHE2MGhmZU5jdnZPc1gzdlVMNy9xRmQvM0N1MzdoWGIvd3JsOTQxeSs4NnhmZTlRdnYrb1YzL2NLN2Z1RmR2L0N1WDNqWEw3enJGOTcxQysvNmhYZjl3cnQrNFYyLzhLNWZlTmN2dk9zWDN2VUw3L3FGZC8xTjhLNWYyTTR2Yk9jWHR2TUwyL21GN2Z6Q2RuNWhPNyt3blhmRGRuSnU3SUVSTEsxZHNLeXB2V29JWG04N0RlSVdQZk1SM2J0Q2s0YmJneFE1R3NRZHlMVlMzTFNPb3M5Q2M3RXEzdE9DcmthUno1ZnJMdDFGYjdLTy81YlBpejhjKzJYdjVtZm9qamErbzVGN2E1VUt2dlRYcHQzQUprblFXSWQ3Rkx5MnZtcHJXWDdUSlh1YVgrY1lXcVkxUU9QRnJNNmYzVFBUcHgyVHdjL1gyWjVoT2xrTkY2NmJhVmRVNVBsamh1K2MwblhpT2p3WjNoWTBjcnIya2VPRWR6Z1ZHa1VQei9kNDErSWVKM3d2MTF4N3dWWC9LblM0Y2syaGZOMXliU2VHWC9ERzJ2OEVhaXVST2hlaTMzL2NUSkdqN01QdUFuUitNT1BPcFRaaWl1T3FHa1NkOVNobzFoN3I0Yjh0NVVTZmxzWUVacWg0cnJVSVltT04yMExMMDlnRWFWRlQ4SEUyNGpyZm1OcXlkb3U4bWNZMk1BK2s3OUs0WlZ1ZEQ1blJMbWlPbUg1aEYrMXcxOTRLM1ZycWo1bkdjaSt4cnVWZ2t2WERPblc1djVMM085TmZyUG5lYlBFOWJ0ZUZ6ZzJPYVQ1bEwzcUc3Z3dyK25nZjBwWWoyZnZpT29vbnY1M2VXd3RPWGorMHZpN1pZUDBXMzZqcFpjQjNTMXBEZ1d1emVRbnFTODFXU21Qem9sL3RQWFgySTNXUi9OMzZVako4K2YweDYrVkkrbW1aZlBldjlOT1oxblR0ODFYUS9HWjFhNXBiV3h0cWF3U0dBSm5mcHd5L1ltMndPdmlWNFNWTkkrbFg1WXk1Tm12VU05RWFPWWRGQWFjVTRUaUUramllRmJCT0xGYjdkNDZyUUJzZm02MElkZXZHdStCek5sZzFGaGR0WWtkd215dGl0b0hHd0tEQmZ6WGVrZlF4MSs1SjREUExQaFA2SDg5WTdZblpHc0QySXVwRFRKSjRFdlUySDNTeGJQRXNtZjRqWUYvTVZocENYd1Y2S3BuMnI5Q252Ny8rT3JzWHVWNWVqYjdmamJpSXV0akl1L1hLUU5lT0pPaHA5VG0xY1VrTnNwdjBMZG1la2ZLRmRYb1VQY0NYVzF2UEhYNmorekY4ZWtrbHZ5ZWVZWTJYSTRKVU8vMnQzMzBORGZMK21HbjNWT3ZmVk9vNzFjT3YxT2lWZkF3dkxCTVhaTG0wMEtxNGFCTXUxamdVcmkxeHF0bGN3RGlLZks1bjVKL05jdC9MMmxVTjM3VFh3WXpQb0xiMU5ZNEhtOUFaUWMwanBQbUxPaEZ6cWd6anl6RDRUQ092TFhRY0w4VENsVGJ3c2hiZFJMWG5RY3gxMXN6TysrZkx0Wm41UGV3bG5wZmRVNUR5NTcxOFgvS3pyK1lnUlk3UkFOMnhLbnQ0UnNja2lHMm80UTNkZ3A1bjlvd3d2d2ZYNXpqdk5YWXE5YlVLZGdoMGVMZWhTYVIxbzJUOEQxTHRCTGtXM0hmdG1LRlQxbU1PVXIwUkxFR1BXdWc1dlFyOVp0OXNiVkMyMSt0bzdzcnFGTmJEUjFkcnVaNTl4MzNrNnUvMEFzdnZXZDlCbmMxRm1YNDVuN1c3OS8xcjFWcW01KzZmbE9aa3hkbmtNK3dhMUUzVVZnb3p6cVY1SFVNR0g4VTBvTVVNVDRiUkFwL0ErSkZ5SGNVcE1sdnpFT0xicXY2cnZ1WnpKdmVlbzZxRlQ3ckhQSXBVUENROWl5T1hRL2ZIK3J4Z202NTlEckNjbDNYTzVQeTJWRHh6Yy81MXpVOWZYSTh0MXdsK3Jyd09uejlBVDZ0cDJMVVVZV3VENW1nWHhLekhWUDU3ZXhiRTloRTM3ZFFyNVJOTTZ6cDBYNzcxdXR0V2UvcmYvLzNILy91UC8vdkgwby9mL3ZpdlA0SmY0ZVlmUi85dHVmMlZ4UDg1Vy8xLzRyLzlNRnd0Ti8rWitqSDU0ei8rQ1AydC84ZC8vZEVmTjdidDJOajdOaUxCY3JEbTZtbDczN0VmUXROT1FBRnorWkw0eCtqWWo4bXUzL1FPN1JpVUNMLzFPZ09GM2oyMkxSS29MU1dJQjJSazJySHZhR3VtcHJmZUluY1VJZE5vZUxBejlRakgyaTQ4cmRLYWd4MWVqbEtzSGpiSTdXMnA1K2pIRUlYT1FvZHNJRXVEM3k3Y1k5ZmI5K2U5WTMvKytKd3BOTTRLS244T2kzcUNWQ3NyLyszWG9JQUhxOGs3ZHFYdndXZFdVNkZxS1ZhZFp6SlRKelpvMXB5R2pxSkRSTUgvSFNLdURsOFhZeDFCNTI5cGI0ZGdvYlVYdWdQWjd0ZjN1R3VubnJQL0JwTlEvSFBNa211OHFxNGZmWnFCZE1yMzBBY1ZRN0Q0WWtldGNSd3EyRFRTYzg5T3J4V29neDNzK2s0QjZReGRXbDFGcm5Vc3ZJY3RpeFFKdkJ2UE9ReXBoUWhOT3gycVVHVXRWTlViVTM4NTJMR3U0ZlJicjYySkhaa0VvS1NXUituY0trMG5KMzkvd1pwdWUrYjZpRldHWFBzeGUweUNwazY4Vk9Oc0tscUtITy9kdFljbnF2bnkxMllkbXY0U2xCd1RvVGI5WHZrMTIxK09XTFBNa2wyd3FQMnhEcDBTNkJZL3JhYjk1YURodVNNbFNMVTVWalV4SlhGMGp0OVh3N1lHRnVQbmEyTTJpZTBJZFJlelo3dVIzVi8yVzd6NjJ6TXM0amtqN1FQM3NQSGNRV1BJRUZFRWNWWHUvakk3WCsvV1dGUnNpaDMrbXUvd0dMclVVaFl5dmV4NXFCM1JvVUtWUjIwWG81WjMxOGVPM2ZBQUtkUkorSFFlWGR1SkQ5TURvd2k3aisvM2pCT1NkK3ZISXVIbjByMTF2WVBuSFBhKzJUbUlzOGs3Wm5uR2I3Ym9jK21URG5GZUZONHBLM25pOXhuTU96c3l5eFh1b1JyYWlRZzJHMElCSGJxVkhwOXdPNDM0cmxhb3pMSnRmK2VCWmJ1eUhXTTR6cThESFZYZjBiSklORHN6c2IwUTA4N2VXS2pUMDZqV0lseXBPd2t6QnFKV1hGWU5QcGNoNnEvSXRjQlc5YnFERlc3YUcxN2hvMy9ISmw3VjFoTEg1QnR5aGxsbm45NFhud3lZQXFvRWtHRE1udUhZMkFpRldENVI4SHgrQ25sQnMxaFF5TzExN1FRVTNkVXc4ZDAxelVxdVpnK3ZUb3RHd21zY285MlBXWkYxTTF5SGJlM1hqKzVMNGp2ZmQ1N2EybUxYVG54M3BQVlY1Z2Q5eDFKQ3M1VUdhV3NCQ050MjYrZzd3ZFp6cmJrUDJmS2dFYm9XNmF2RzNoOHJiQzBjamJNMWFWdlVwcG5SWUJlNjF2d2NtdTE2Skh0SlNWbDJ5bC92K3pENXlDZngrVzlraXJ5bGZVQVN4Ti9SWkdHLzJoQmw4ZnNlODMyVEswcW55SVYvaDZyMTJhemM0Qk9lMmVRb1NWQnNBN3NXelpyUjB0cGhucDFRT3hTWXJUVmVpa2xRamthQkRwWEYxZG16TGhaMDhNLytabWZBWXBvMlRIWXFBZGdRZTNIK3N5U0J6enYyWnFnYXgvT2RiMzJBbXhaaDkvNzlXOCtNR21GWFAvNllmZDhobFRUNjhlWWhTRUhCZUk1VlpSdlNXS3U3MklIYWU5ZGFlMHU3QVFnV2RVVEMyTjcwbTRNMVNwVW9pQWNyM3gwUnJ6bFNnbml5ODF4OTNYZm9ma1BBVUVSOVVUOVdGcjBtdFlVMEE2R3h6Qm5VWFVVR1ViREYzeTUrOTBLVUQzN2lUQ2IydnVMMUxyNTZwVEZkZ1pHTjdsV29QakoxM1JISmJjMmxTVldKYWc1SFJraFg1cmhmTGR5WFlJV2p0aW16OTVjcVRMS2RCMlFTWUppcmlRRHArRTVJZ2lhcktBVnFGTDNNSitxUDVQbHh6VkN5bTE0M1hDSG5ZUnFvZHFQZkZtaGF4dElqTXhHTllydEJmU1ZxNjN6L29TckY2UklTT3JzbnNvMzZqZ2RUc1c5SHIvRm4xUVJzblN6WDhXcDIyQ3lDWm95QnoxTVgzL3BwSzBWT3VLWjI3bTNjZ2dtenZzcmpxVFpqQ01GTnV3SFZTZE5ZOXN3cXhMcSs0TzhsWTVRcjJvQ2VlVmpqZU1NbXRmUDlKTGUrN3liSEhocy9ybFpCbFRWZUZENC9sSDkzV0Iycy8rVDMvZnk2MnZXVjdadmJIWVRQNmZCT2FCOGViOHp2emZTWXh6ZzVtbUVVb1hSZlF2ZHhwa1FhdTh4OStueXBlQmNQR1NyTWQ4S0UydktNVmNoNW1QcmRVU1Bvdm56cnA5K24zSityYUx3SFpvMUFuWEFHOEJHQk9BVTZtT3dlS3ZaTWxzdlZldit2dllkcjF5MVBERWJscVJqbFpFS0JmR2ZUTUsvWEp3VGxxbWd5MWFjR2ZSL3g3UjJYajB3dWw1SEIyVjVrZGlHLzk4SjdwK2VCblY5bUc2NG8vdlBwZ2lBU2t3SEk4U0FYREphakkweWJ0NmRMU3hYN0xsaWVtMXJPNzJreHRXYlhKcUU0YWpqUC9hYTkxOGEwTit1dEx5SE9UcWN0a09OTnNXc2Z3elpEcmZtT05zZGRlNEhHZXRRelIydWsyc2Z3YVFOK0pQdHptL2svNUJpTFQxaUxrOC9iTTdIZm5wKzhkVCtHT0R2eUhlMzQzQTZXd3piOVhpRDFydW1lNjVtS1F2MG1RNzJReEZNUENqSW4xQjQzUENmNEo1ODJ5YzRrVksrYkkrSmRRY2VMNlFrck5jUlVCMEV6cUt1a1lYZmdVajlDNzFYc0l5c05HS0s2ZmZKNXh4SzJjMVZjQTJ3YXg3QkRFbVRhRDYrcXQ3TFNBSzd4UE5ZeXRFU1FUcGZXY2JXMDBzWFpjeG5FdHVxN2RJOW9QZDhkMERoVGV6WEoxbmVIRjN6b3VTbllpOWNvSUZBMUJUc1dDV2FRUDZiSVJXdGVod1MvNTZzMkNTNTNLK0hNQlhHTHM0cHROcjJuenI1bldocTFxeWcyRk55OTFCV1E3YzREUTlVYXUvYjJ4K3hSZWJsd0w5UisrNDZpNE5mVjlOTGt2ckNIdnFNMUVQWDc1ejdYWll6RDBuSG5OWmFkSW51eEdlM0NsRTNWQ1JRMWJvNVdIRFd6S0xDU2xycE5QU05jaC9TN2JNSnR3L3hnUG1rZ1l1eWV1U1hJMVFYVEZHZEozcDh5SU5PNDZOZTFxU3MrcVpleC9wVVlrVGtqZ09kb1dzOXNOWHpUVGxtOHphdnRERjIyeHJQU1ZKTmd6MHQ2SGNLN3g1REQ3Vm04VG5PRlRtRy9nOHJHanYxZHRxOHUzaTgyN1NpTUFma05kUU9CWkVPWG1DcGxVYUFtbnhvNjNqbm02WWhwSlBCZlRkLzh6dkxucm4zTVdHL1p1L29HRE1kanhzaUFuQ0V3SFRFbW84Y1ZPN3ZaR1Z2MzI5bmU0a3g1clFTeG1oQ2ZoT09NZTQ2bVlWVWovWmx1SVlZT1gxY3hhdVdJK3ozZC82STJ5U2JnYVQ3VEhFVnZZM2p2OUV6UEsxRG1Fa3pKamVtRU0wV1Byek9mYmVrWnc2WmROYkVtd1l3c0h3OW4wMFozM3hzNU0zQ0J1U0FLdXZyR2R3WU1NVDhManoyejFjUkZkck9jQ2IzSUFFZHpiTlYzUmpCWmE1c1I4WUdobURNU1oreDFwK2RtejltMHlJTFZ1VkRGWkRPd2hqQzJBMkNmQmNZNStMMEM0ekxkaDk4OFo3SU0wdUo5YTRBMDdaa1g2ajAxa1h1MXA5THI1RncxdTlKMXBzbi9TdlEvYWxLZnBCOXIxaSs2Z3EwWVEvd3dlamNsTHE0cnByejRWSERPMGo5Y1ZiSlozWVBKdU5jZGtiZnVYU2JCYU54UllNcm9LWVBLL1ZlSFBic1dJcm9HUytkZmlwNkc2Y21hZTJrQUU1YzBEdWdVNHhoZ2JJelloQTVUWjRCOXhtemRERG5SbXNZZW5HWHdXWklaOE5NWWg1R2owVmp6dW0rU25DcVZZeGlXM3kvdnBuZnY3cWRhMXFoVG5tQU91M2FLWnpBOVVJeGg2SHIrREV3N0dVK0cwNkhhU2pEckw2eUQ1a0FCZHY2T0hYbnFGUElSRHlZT1J1dUFmY2FlTEJiZklBNDBEYVlDOGY3YUs5d2NOUG9NMVI1Vm5EZDZQWUY2ajNxbVJ2MnBlc1cvOHQ3ajVHK3hKYWYxSUcrc2ZIUHRiY1lVQlN4Ujg5WDZaOW82cVEwQnM5VHV4L3g3L0hPc2hNK3o0ZlBkR0lQck1FZjlaWWhmVmc4dFRzN2ZlekwyWDVJUldNUnY3a2pybVNqRmFvTXBVMHhsM3BtMW83NzIybTlJTXdDZllZa3NNbUh3dFl5UW1VMzFpanlHbzkwbXBkOENQMUdsZkpPekFiRDR3OHo2aGpGV0R4dmNES2l0bVFWeHF5bmlGMkFjbUNsclBDdE9uT3JkS2xZWmVlWmtHU2JmVzJyb2pJR0NLKy9Nc2FvbHJJZk80NmV4UUdPSFI4NjR5Nlp6Q3ZpalBHNFBqNEE5R090SGhnUG9jV2FLaytzdyt3aXNua3pweE5aNnBxWEJlNUpoQ0x3cmM2OGtxdlRNUHFUdmc3RmoySE42cG5nZGh1K1pNK3Q1VW51cFJ0TEtNZlhXblhvQ1hJMDcySHZPZ01oTlBuMCtNKzlKN3FXKzdLWFlpUXQ5TEszQXVodmh2aU9ZRWh2L2s3SGwyNDMxWjdGL0ZSbEQ1ZGIwRkw4bnI4ejFrUW16TTZ6VFJhYldJM0lPeEFNTUJaeDFZT3JPMGRzY2swanpjNW5KakZLY0E3WEhEVzRMbkpHOVBUMGpmVmxHelJ1WmRzVjZZZFVDbk5EOUpvVHZ3YXg3eW1Cak44cHJ2aS90TWRadnRuYWhXYTBtTFBvVnhaNlRxN1FLakwzMm55NW5OeW96emhUM3h1SU1tMVhwMzJXWWd5dFpyOHAxaitzVGQzOWwzZU9FNmFrbUR1R1UyVW9qeUJsT2NmeTlGRGN3WDZZUjMyVjFmU1JzS1dlQ3JOaXZIMmZLSGVlMXRiK2xubmFDUytncisrUm5TZFdFY0NaSDVWek9zblhIcS9WeityMlNjZjNmb1E3SGErZDE4VEJNSmF3dytTTnE4SFIvaUJwYy82UVB3MnErRDh1cU92OTlHVzFsNDdLNkRNczFHV3ovTGZMYk1uTll6WHpyTDJDb2hWdzRnWW5CdkwrMUMyYWk3eklRdjczMW5DMFJ2eU5zOHBldCtyMXRsVHpqN0pucDRlSjNaM3FFb2JjN2lJS2x0VWJ1TzFWRWlHbjZCU3pQQ1pOczFWa3ZxL3hBUFdZNFBXRnhUVXA5dHV5empMWDB1c0xoT3pVdjc4MW9iTXRzeFVyNGR1eHNCbk9yOWFkaEVleTBHbWlzMk5SMlBvL3ZVTitWbVBidmMxYkQzd0d2bGZrbmhsbWllVDFqNjNVOEhpKzFFdHhkOEQvejJwZEpqcFY5M2IrUEdmYTkyZ1I3eG5YdjZXSDYwbDdJclV1eHB2VUJwcysvaVFuMmhORlUyUHo5YVp3dG1FMVpqZXF2ZXM3eGhUM3hucjIxRk5kZlpTaXR6ZnhhZnQvdkdWV1pIejVoU2YwQU0vQkhHSExmTWRLZVc2dFNqVjMydWUvQjVGclpQLzVyOXRHeEhFZTlaeE11K2NuWlZaOThQK2JXcnBqbnE0RUxiTnJIZ01aS2JSYVBpYmt5cU1uRVJnTjhyOXJhQmwxUTJtZjdOTGFoUjFwa0hMdHNtM1BNR3ZqdkxnSDJFc0FLVXJzZHd5eFNoSmVrQVdxeWw1ajdwUG9SMld5WTlQTmJDbWR4S2JKMm1kb096NVNqWUxvUTdDYWdadHBadjc0MkhySzZVMzhXUEg5a3N2NWRQc0JucllJbEluM1hUbnhWMjRYcXd4YkZoR0J6Uk84QkdEbk9QWis0ejlIUzJsM3NSMTltSkRVWmd3emtrem1qQTV2ZHl0aHhvRllGU3JCb2pScEtCRGdRenZ4NkJUL0hhdDl0MFYrMUY2enZjSjBKckxLZldyZC9selAyaUZtM2xOcWVJSDMzdkRzY001WmJnVW5NR1c5T25yL044VTM1dkZ6T2ZzOXFmb3ZpdkhtZno0ajNYdytzaHpKLzJENnMydkcxK0o3RlJxdzJoeHlHZTJBenJBMDJ5OGg2NEsyZmZKMS96amRuY0prV1FVdjdDSXFhT2V2dUREbHcvbUFkN3NPNHcyYng2N0o2NXN4Q2pNOWdySkpFTU5Bd3htSDQ4dzdsc2VyVUcrZHN1b3l0b1ZxTkN0UW1LcFdoWkhDSkRLdkJiVVJsUFhpb3RoSVVrK1dyWSt6dmlBVmk4L0cxOCtHWHZ3OEwxOVI1bjJSZmU0Kzg1dCtkaGlhTnM0SGxDT1pkc1VPT2dRcDdPZHNmMU1mUU05eVhaT2VWVXJ6dGpxSWdEa2xvTUE2R3VzOGdvOUJ0VXh1czJvMEp3N293aGx0enRPTTk4Y3hXTVN6TXczVHNlR0pXTUdQbnRwbzBuMjBsb1FtenRYQ05vQW0xSTNvTlBxTnRaTXcrSHNQY2lEMDM5UjN0R0pxZ3pMSkQxYXBid283c1BkY0NHOE92ZHdzejBBaytwck4vbWQ4UnQ5SVZ6UFJiOHZaYXUwOWNpUS9wdFRPYjFFZnVvakJic1NWdnJKL05iRzFoanYzTk1iYTRyYy9leHZvQ09TZ0tuVU9EOWRLRkQySnpMOEM0QlhpbHdRNjcrb2JtNGoyRDZLOFRodWRtck9wbjE3eWFaY25STnBBWEc2WDl6V2RVN2NwK1htMGJjMzlHcEFvMnd5ckdZY2xhU0xrdWZMbTJLRlVUdnIwZVY1aUpQR09ETXY2SzUzcDkwNXpoNkJ4ZkJaOHZPR3Z6c0dveG5JZ3o2aUpIZzl5Qm5abkh2UVQzeFN2L1hjaWhxRDB2S0FjY00xdGxic1g5MGIxTlkzYWhJTVh5RWVvSFlydDU3djRFcGhqc1V0Tk9neGpzNGd3NWFCY0FnemJnaWRiQmNpQzRMUkpQSlp0emZZMXFqSVlPZWYwMWJQWDdtWFVyOHRRdDRLckZtU3V3N21VejYwSkZTNndUeTlIdFBkUlR6TmJSZDBlN1lIbUozVnMyamhQcll0dUJHYVkwaDYzWloyaWZmcjh3aTgvWDVsSEUydGs3WUhieUVBV1YvWGw3ajVwV2hNenJlTXhhV0JvZU8vK1lydTZMSitIWHRTZWtjNHQ2SmVkWnNNZVRZY2JNakpyMk9sQWp3ckJ5SXo2ZkI3TmFLODhSL1p4Qk5XdHJJWWJzMy8yNUxZTGlWb29taDEzUXZFbE5VY0xYUGs1N25kTHZsTTlPUHZmRW1hMk5odWRZVVFDTTFSR05iVGE0Q2Z3ME9lc29uMnZ6VFdQQlo5Tm15TEVUT0YvQUdBZmNGbXNjRDJCdUtpemtLUFFkNVNvb0V2dTRaQ3NlcDE1c3g4QkJJbFRpemRZeGtGQnJyTW1RT0h0elIxTFlzak0yU21QeGRuYVdvZmFkcVc3RExBYk1lc0Fhb3E2OVpjcXEvQjNKcWZmUzJDYWxzUWliNFlWNWp3VnlSa29SNnlDeFgwOW1TdXVvT0FKZjBSSzV2WW85UG9od1BJSStpQXdqOWhtZWt2ejc0eExiYWdLK0RHSUJwcGFYNzc4Sk8rc3lXQzJPT2FMN3VHZHkvOUxXNTV6TGFZc2NJeEVjUFRBSEtHOERwQmhOZTIxOTdybjI4YmExNGZmYkdVUWh6UDNRUFJldTNtQzJQWHVXcGdmeHRmRUxPUThTYktaMkVqb05DY2J3eG5RQzhaVjlsRmpuYmM4QTNxMUY2QnlJekxWdFYxOEdzYkdRT0EvYlhtZTBDMVZOL3ZOR3RrL3ViVGZBUHQ3aXcwYlU3cDRvU0UwTTlKVFppWkpkemhTWWhWMlVVc1F0NExUM1lmeXlRekhaOERtd1JhK3I3NExtYUJuRTlyR3ZhanVvczFZL2h6UkQ3UzBZMDdvTThmZGdxdTIxZGZMV0hSRU1mQlBhVFdyYUl6ZHFJRWRqL0pYcHlUczFXOGZRREZOa0QwYXZKNzlGZllRa3EvK1I4UUVhTTg4ZGtPRE9hc1gxMVhuK0htVmY4SmNPV2VKYlZIMDdFSHV2a2VEUzZWb0tHZ3NWMXF3bURId2UyT1RxV3pPOWdkWFdMNmsxaFBoRzJHRDUrRVNxdmdiS2tYYUV1NlBWMnkxKzR4b0hRMUZCVHZ6R1dNemUyMnhkM3MxSmxKUmRtZ2dVeWlMaU9ZZUdueXVyc1ZrMGtZdlJlRWMxa2tKOHFPQWx3NVRBWEp3SitKY3NSOHhpVHNlVDRCd3E1N09oYWh3WjF4ck42YlRsSi9qd3RZeVNTRTFmY3ByUDNwSWZXTzl5NGd4RHhOYWpFSmZhNWRpOGdNV1dpa21wVHdwWHZzUDUxd281TEZ2L1VlU3JObjNmUDAvZkxjMHp3bmdpb2JoMzB6cHVrSU1hcjAyN2NZc3Rmelh0T094QUgwalk4YWFmOHdmd013Qll6d1dQdzB2N1hHNUdJYS9Uc1BwbGFhYUt6WGltcmJubkRGWXk2L1B2YU91eFNkVGJZdVRET2hUcWI3bU5MODdGc3YzSjh0aGphTGIyd1NXT3pJL1ppQlRVMnlWVVp5NXdFd25Ga25lS0U0RGg0OC9DYWw0V0FXNUU4UjJaUEVqazY1L3gzSXhMaWFBT3pGWGVZc2ZHSjlmSTdWaUhkQW8yTExNNW9McmcwRGcySW9IVW5FMHI5WjJRWThEWitZWVo2NUlQS2RRMzJJeG9JbjFlWlBvdUpSNHJHWHRQWXhnbENwOFlSOU5nUHBTMm5WYzVuWXIzbzBLT2wzanE1SmIzOWdxenZvNDJSMk45RjhRajRMOHR4VVljRzBGejY1eWJ5VmFSOHlDVFUrUm5XVDNzUEhYRDMxT1lZbFZiM3NQWDBCZ1RPMGFEcVZzTnIyUGNiMUxEb211bFNNd2wzcWFLVXp2djZsSS9ZR3hHc2JIR1REbmpsdmMrQ1dJUzRRNktmT2RBVU1kb0NONnJJcmNlcXo5Q1hSRTQzOFZ2UytXeXNRM0tuV2lzeDU1RE5zZ1pKblhPQzZzbktiRDI5ejdEWVd5bnZvUFdVb3BLNTFXelNCQ1QySGNLcWtwblkyaW9uekpNSk1RZm5TbndMRHQ3bWJPVDJXVlJUMkM4b01EcnR4RnF4ZjNmWmw5ZTRZbVh3Ry9sZkllTUd5Zmo3WnNWTVcyY0V6bi9MYWlOU09kN1hZdUVNVGtXK1F0QzFVNFo1N08rd1UxeW1XZnR4cGpzZW8rejFQdU5pcG9nbCtwdS9sVk9sY2N0Vi9CNnZzY2NhYkdtVlpjZjJuTkhrUmNiUitTK0ZISWFHM2cvQy9GQVlRYS9XQy9SSzJ2REllZi9BbTdLdlAvd0tXck5vM3dkYk1BQmo3UFB6UEtaRDZaaXpOV2tacmdKZU5SRnRnN2plNnM1SzhSekJ3cU5kYVI4UU5sWDB2c2lmYmRxcjN4Zy9seTEwekFtYzBtVnpmZnh0UGcrcTIxQWY2L0F4OWdXNzV2VlpSOCtwNzdwRGdqaS9hSWJlUWxzYXZlSFM5SkF6SFl6YnRzTVQ4TTRWWkVML1NWRmNPREsxaytBZjVmeFdpeHAzaHZFaFByTXlHZVlwdzFXR1VhWjgwN3htbG05dXVSTlBhZ2I0dGhlVzFleGVsQ3dZN2RsZTN2WFZOMnpOVDl6UHZtZm1kNEQxTWVFRXJ1TVg0WmFTc3o0UmZSZk9HNDE2WjRNMjcvUFdzcjZIREgzVXJBamxSalE3RnhYcTU0cmhiMy9MNmk4Q3VkWlFST2p0alpDNk5oNnNhZU9ZcEpDSEFqNk1pT0Z4dTNjVHd2TVE0SlRmWTVWWlk5TnUxSEpMWmpGbHhHMWg1d0RLS3lJWFc2SUErWHhiU1JZV3J1S1dVcHArNHNrYzVzelBZTkNQZ054cEFIM3hXUElIRlBSZWJlR1BFZDVscW5COE5pRjVVUkZIR1AxRFBsbnZnTjRodEMxNnVLY1RQRzk3Ti9vbVlHOTJ6cUsvSTMrZTVEdWM0d2xjQWZaVVJBZjFwVVlnNjVGZ0FkVG5VeEJCNmxwTFJESCtPRHI2N1d2dzBNRHM2eU9zcGRTM3o2cHpid2NlOCtmWUllalFKWENZNTJySjhKM0JVNEZzRFJsWEU1MlRnRFByVzQydmU1QThkU3BqQitpZTk0TjRsYUNsSHh1OHU3NEtacHZkUzN0eGhyRkdMbWo5RzBpYWhOTVQ0WTlQK3lKS0RSYkthdEpBSWZFMG5OSTBwL3BydEJOa2V2VkRqZjhQTk0xK05YcmhoSEhVVks3QVpnckhOc1BJZGR1UTEwMnZ3TG50bDU5cWxiTVhiT0hjcVN4NVUzMWQ0UGJ0QndQQlRXWEVoN0t0V2lPdGNQeDVQZXA0WFN0Q0M4SE1GdDV5L215Qzk4dktpZUhhclRHWmxadjRMZ2Q0SVVDRGplbUkyZEo3UzI2QjJtK0MxbytKcG43YlQxQmpyMkFYaExuQ01Tek8vZWVwZFh6RzBWN1dWRlRzR2lNV0ZtYkNGU1NYSjlma3E4OVFGNy9WSStiNFpYVkFySzRpOWNHOHJocUxGY24rTUxjZm1GdXZ6QzNYNWpiTDh6dEYrYjJDM1A3aGJuOXd0eCtZVzYvTUxkZm1Oc3Z6TzBYNXZZTGMvdUZ1ZjNDM0g1aGJyOHd0MStZMnkvTTdSZm05Z3R6KzRXNS9jTGNmbUZ1NzRXNXhXYnJHSGFnanBINzk5cDlzRFBYT0kyUk91eWNZSlBySFRMOTVTaWs1MFdpVHV5Tmk5aFcxZy9KOUxRQkd3TStwbkNlQUdjelk3ekFVVVBzQmNScWZPQ0w3cVhsbHZIbzNWMG5VbGtIelFIamZqWEprZWxMc1hpTGF3TG5QbFhzZFRPaTY1NXhQZ0YvbHpQTWRNam9aM3pUVUJsZnFRYjlPZFRXWStBeFpmRmJpbHg5RjZnRTlPN0ZHcitLWjJ3d1AxTGhUNXUrYVJmT241SHpSSmxvRnpyYW9qL1QyN2c1V3JFY2VERU5RU3Q1enpqcm5SSFhOaHZNa2FzMzh2NXFWWjlKc2haYWkvdnVyOFQvaWZjZFZ2aXNUOFYxN1dsc2pad0JDWnFEWFYyOWdrblhJc2kwZ1MrZVlZSEZXZGRJcUFLSFBXQlk4ZXcwVDNpWUlzZElzVWtxNCtFOEh3QXQwb2JQTlBFajdFeHlqWHdXNSt4d2ZOQllUZVJBaEEyQ1BsTGN1czdQVndzZi95bTFwOThvSnBYakUyVDRYbEtsMVZzWjcwbnJsSlg1MitwcUFSVy9XNnpKMFgwRU9RZlhhOHV3QzN6V29xQWJkazh1dGNFS09ZTmZFUE4zN2ZUR1BtMzVHcXhtREhvUkFtZVU2NmRtbXA1cEtOT1RyRHN2VWhjZmViWVgvcEpLZnE5bXZsY1hMM2w1RHdGT2FTYXdGVWF4bHN2eHVqei9hdXNOengzODZyZjFZK2dNVm5MUEJiaWNZODlndWZRazA1VVlKalhYUmJyZng4NDZ3MEYrWkYwNER2TmQzbFRreUtmM3hIcWZZZVRMN01HTWt6em54LzlzUE9XSGN0YmIzNEUwdnZLeVpwVW1acG00aGhsOVhxRTltYzhJeU9FcFBqclBWVDkvRjNVUUQzcTRkaUtUdzErdWd4aEpvQktDbDhOaURicnBtMlFqZEVJODFWQUNkVExGanFIMVRJdkluOC9PTkZDalhiQWMzZzEvV1RmL3VHRU9wdzRlVS9qdEZEbkdzVkpEaW4yVzdWLzVHRVJPWTVUN3lKdHJPcDNDOTl0WlB6VTVtYStBei9STU8wR212V0R2MG1nZ0YwbldzQW5YWGhrb3VQdjcxTU9RYVd6cDNrUWRvM0VqTmliN2ZoRWY3NDJaWHhONUhZMUJzV01zMGZoaCtxcHFtN2V4SGtuRkNoQ1hiQVErVkdoTVJOamNpNXg5RGpNZHk1ZHBsYWI0WDdxdXJwWGladStXZXBpWUZYby8yNXV0SWVNb1I4N2hDUGFxdTZpTDJaejdwajMzMHd4THg3aWZsM1p5Znh6dFlSYzBienlYa2xnSVZtYzZNNTlSemdORXZZSHRSOUFkdDBpZVd3Y2IwQ09CN3h3aUQycTJsdFl6alFRM21lNHNyNk5rdVFETk40UFlQZ2JwdzNUc0RtbitGcjNSZDhWckZySllDTWE1UFZpSFppdDlnenJMU0FsaWpXc1pHNkFwangzUWxwLy8vK3k5VzNlaXl0NDMrbDNtN2ZPT2R3SEdYdTF6RjJ4QmliRmJqQnpxWmc4S01zVllHRmNyS3U2eHYvc2U5YThxRGthbE1LWm56N2x5TjJkSEVZbzYvQSsvZzY4NXU3emVBMlA3K052TStaRDd1cFJyUWxmMVUwOWNwK2JkTHNNczl3OVp5M0VpQnJsWHArQWRNZHdxVVlZY2w0bVNqc284UGIvTy9HUmE4c1g0ZmZnMnoyNzd4WmJkYTVxK3p4WkpmUVh5RkRWTXJ1c3h3djBWZVNmVURLZHdYU2NMV1M2ZENlL0NVaTRhNHlRaW9Wd3N1T1huTlBqb0FqZVFjOXFyK0REZ1Z3dC9LcnEvY3A5ZjZNUEhXQ0xXQWI0YTYwOHFkQStJRWlrc3dxNnhoNzFwS0ZDdjdOdlNudmRIdmRERFkwT3ZmSGwrUEt1dlFINzdjblhzUGVFeG82aXYwTE05ejBFNFgwYjBEbWVSYVJ5Q2pPTnVKSDMxcitjV1hvbTlZZnU0RWk2Si9vNmM1RHF1NFV4NlRISk9JdC9uV0E2b2RiSWcwMXUrQ3pGcVVtZzF0TWx6L3lSZlBHMWV0MmxTZzN6SE8yRGNMOW02MG9tekI3NWZxdnN4Zm55QnZSUDlDam1Nd2w5VUoxQkt1ZTNWWTNFVk4zRXN2ejRGaDNGZ2R0VElaSEd0OEVVSHIyeW8wWHdWZlorbXRTMUpERlFUcnFLb1pSZjdzMHcrTGVxSlVwK3Q1UzQycklXek1WRnhZdXhDYzc5Q3J1MWU5blc4ckNOejRqcHY4VjdBL2VrY29yYzRXWm01MitKOC85eDd5Wis4NmQ5bXlCMXRvOFRKa0R0ZUQvcE9HcG1FMWZ1OHhjd0hqTE80ei9GdGNXRFNHaUhOc0hVbit4QWN6Mll6YjVkTFBMMFM3b1NPZjU2elBEVEYxWlZ3c3hBRDUxZ2VkOHc5WnU1dW9xMUJ6MHA2ZGlIWExtdDBOUjZqeURSV21JNVJtWVBUandqb2JOQzh5alJlb00rOVhGVG1FZTlmMStsc25PMUJJOU5aTTh3c0hUdG5jd3V2ZmJublkyY1RleFo5N2JzalV0WDNFdjJHOXJaK2ZlYzhORHEzUlA5VndabitpclY5YmF6VXFJOUZjNjdFMkZ5cncvVkV2MXRhQXdYbmFwcjcyOU16V1dBTGNuMmdTWFJvcUdHVmZndzJHM1NlVnJLeHlRbDlCUEY5M3FmbStBM0FoZDNOeG56OUR4ZUFuZm1vWndBY3Nsd09jMzNNMHpBSGx1MUJTL2pXRlhWcU9oY0NkMFJxZGF2NG1FajZrRXJVcy9QUHh1SFNpcDh2WWpmZWk5L1hEd0g0Um0vK1NseUp1QWZ3VEc2b0dWVExzWjlxY1JhNTdaK2xNelRHYzUzNG5yVU9YQ2NyN1lGODN5U0hnYW5tUEdXNkgwWWE2UC9GREF0ckxmbC9QL3BlZ1RVVHZ6UE9hNFJuOG9iK2FFUGpJYW44b1ZmMnBPTVlyWUl2VE0rQUZuS2Rud1BUU0NMTy9RSytnYmFuejNjWW1OWTJNbWVmR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoT2ZHaE9mR2hPZkdoTy9SR01DY0owTnRSRWN3SUp5cm0xMnZCNDRmcjljQTJieEVqM1hkMkhTV1hLOC9rMHdMSEQvaXZIQzc2MzVjNGp2emxsdUMvK202cTgrMUhJTEQ1UkN3NEUrK3gzL3JrckMxaWhHZFZpeFk4NTdVVHZjMFZnUmVZK3pjVUxQemczNG1zRjl1TzFYNUJycnlJemJsM0V0OWJYaTRTVDNTSHU0UVUxMlErUDVtcDdSWm1DTWZnWjF2OGM1WHpYM1R2ZU5GVm91Nm42dmpaTWE3NEtlVFdvOWxlUjc1c0N0ZXFMNXVXWXNMK2RGRGVjem4zOE4rL0Q4SGV0am1GTWxuRTVveG9CWjRoeDV4blV1YWo0RWU3b0N1RkVYMWRmanF6NGdnQUhFeVdpRnpjdDRaT245bE1jZkRaK2R4VHB2L1I0VS91K2xjL2FVMzZSRUQ3VG81ZEQ5VE9RbnRUanNacjE5L2h2ZjN0R0hPdHZuYlY0SGxhenRTUGg5WFlrcFl2eUU2M0pWem0yQXZrcXZ3bk1SODczSVczSjhCM0FVYmg0Zi9IMzFRdmljdWI4Y3IwamprT3J4dXNMM3NhbkhyQ3UrVityNXE5eWZkWHRVYTFxR21UNTJGdUJieG1xSUxxbkxEem4vV0dZTlNmYmp6ai9EZVY5WkV3SG1QMnlSQS8wTmdmT2VHdWliUkk0QXZKTkJmN1RGTHIwR1BlZmhkMTR3eTEwT3c2N09halh6NGowTStoQ1BFK0NxM0JxTDZqcHgySEl5MlJ6dFhWeVd4aG9ITEw2OTB1djFPOFBDNW5OUllHUEYyVE4yRm84ZmhBKzF0elIzNUY2YlYrSmNLOWVZSVM4KzhxcTExbGdiL1N6cHFxUzR2NWlGU1djYlNYTERmTTFJQjMzbklNZmYrV1crczJXZjBxWSt5cEsxcVN2d093MjRNY01KNEdVT0VkM2ZlNFpTNy9uYWxzRGYwVDIrby9qdW52bng3djdwZnErUytmUGJ2c3JHOSs2bGZzUFhPcHZRN0tUSWJTdG45OHEzKzhvMzhDL1QyZ1F2N1FPUFo5alo1dWs3YkJLYVAvWjRuV01EMXo2WFo5ZnlJVTVnUEV2M3pEQzZnRnVNdzc2K0RseG5RZk9yME54dm4xMlY0T1dGV21BRHZTcXUvZExZcDMzTU5XTUM3N0h3eit5WHRZbGcvQmJjVjF6QkdkTzFnUDI1UHQ1YVl5MDZsSElvK3A2VnlIUllQYlhRbm5yMVBjYWZFNzFFMUFmK1FDcUpWWmVKNTE2d1pwUEd2SmJlYUl2TUVzZlNSS3RudUgvWUQwU3V1TVBhbU1aTHV6RHB6REhFSENRdG5xKyt4bG5xb1g0TEUrTVE5UFpiM0dLNTZwT0dFcWdYOVFqb2wwejd6aHF6UE9ZSFN2eWJqaEg4dG9SMys0bHh5bnh2OUNvNGRvSFphZEZ6UERJZHdENzZMU3NPdGRrR201MXRhSklVZ1hkem0vR3F2SG9mV2RZcmRPNEN6Nlo1QjJoWUJJenp0Y010UzBFdTZFQ3Rud3ROcEhqUXQ3YlkzTE41YkxLK0tmREJYVnVpRjZ4dmEvT2JwbjY0amM0eldLdFNaMWxUUG4yajg5NTB0TUFkc1gyMThad292bHVLOFhZNWxxTlkvencrcW5ncDErS0thRTVOOXlWV2w5d0Izc1ozMisyaDVQUEx4SXJNTDdoT0YvZThSelM5ZnBtUFRPK3g0bE5zOWlBZjhKTTl3Wk1TbHFJKzdvNEhKbHR6N0RkR1c3eTA0OEJ0azNDK200V0prZU9mZlBkdWh0a2NXWmZYQlAxZDFMSkl2UzVMc3o1Nm9KRzBGbVBVSk05Z2UrMlhHKzV6Y0liVjR0RStkbjFMMW0wdStWdzdkNkc1cCs5Y1lLbDVmL2s0L21BYW1mRE1kWGxFSTM0eDFNSGpjR24zY0N0S0ljZDhhcnhPQUM5Qjl3VGI3TFR3a25HUmpuR094VytOV1U3ZWY1ejU3bjR0dFkvVHp3b3VodG1iNGNScDhaaHNGV1lOeDBWS3k0N1ZVZWt6U2VYc0Y4YWtwUE4yVWdPUjEyL3ozK001RUpIaHF2Q2VFMkR1aTdoWS9zeVQ3MHMzVzV0WTI4TytLWU9ETzhGRHB2dmJDaWZSajhnYkg4K2p2TjdKWXdXbUV3NDVRby9PS3hMV1l5YTJNQi9OTm93RDV2ZUxXNDRpZEZGQjc1VFhNeUpYblNOdndPckxIdE5YUWwwYUw5b0gyWE9xSG1jclY2c2NUb3FZNHZ6N1V0aitmWDRjYW5OaHJyTzRPTThIbGMwYlpmSlkvVzdvYmxRL2NUS2NPRFNQM2pDZWpacHpVeU96c3duY1UvazF4S0NMQVBDbTUvSHp0UmpGay9tbnVPNGQzWTlUNE1ZdkgrbDhwVEh2V21qWGNDelJJVFNkbDdLdWtOOXlzakJ4MHN0NVBsM3pkbDR2bzNOOTdPZ1c5Q2UxamhwZXhNZzEwSHFDdm84dE5FamhHWjNyOW5vSkRpQ3JJUXM5RnpqelNPbE1LT2xJOEwxUW5Ia3BNdG05NVpxcjdMMFczZ0Jzejg5OUJVQXJUZUR1SkRSTkhlNUxFSmdkRlp0ajBGa3JZMTBpdDcxQW5yVitkdlA4cGpRSG1FNFl6VjBHdlFJTEtYVGNCK1ltcFdjbzB6bHlvT1lIY1IzYlIyQ1ByV2dzOVl6eEJQaDV3UDE2Q1V3alJZQ3JvZWM5MTk0empYbGR2L0hhV25HVEdCcEw5WDZ2bmk4YjVJME9OQzhXOFhUUWR6WSt3NVRHaUkxQmNROFRmWVVUbS9NT2FkeHNNOTBLaUNjc2lJczVKN28waHlTNGFBYm4zWEh0WGFhRkNMbzc3VHlXcXVPK21HcjgzTnNUbkVSSzhPMTE5bmdZdEVZdnN4dkcwWjA1MDVwd0ZyYm1wRXlqaTlScm8xMzNYcmIrRW5RZ0NPcEZCQ2RPSm5EOU5HY1BFK2ZBNm01czdRd1RsYjRIeHRsTnFwL25jY3FKZFI3RlFoc2U5RVRjTVQxanR6TDZ4RGIwT1Rsbmh1NlRnTSs4VDdGTDkyZW1TNEhLWThUMDBWOGl6OHJvZmVQK1l2YjRORmdQVEVzVjl6WmN3bjZzaGxtN2NxNjRyVGdhSm1mR0hxNTczeDZlZWo1V08xVDV1UUN4UTMyOEc2MGljd2FZUTM2bUtEZzdPbE82YkE4c3g1RWNTNWRLMU53YTloajBUZUMyVjloek50L245enZKT0ZFS2p5cXJmWDhWcDZpZjF5YnlPbFdZMFR5RXhudFI1cnZxaHM1UFA5Tlh5QVJOcDRScE5CRDYvbDVnN2laaGpyWGoxMHB5TFUrYXJ5ZjJLdGQ3RkdkYStkeVRtTWRUbXNQM25SY0VHZ28wRGhqdGtEdGFvWVM4VkgrRGpXMlk2UnZmVzlBeFNRS1h4aDQwaDNSZW9DWmJhRTRDdGdxN1RvenBudEo2WkY0U1BNWkFDU0hZbE5BdVpmakZZeTVXb1pVRi9kTFJGblRiVE5ESG12a1RmUm01QnQxN0ZRUzFjbnJPU1ozTlJOdy8wMnFEYzNFT2RjRGVLTWF1c3g1cmdQY1JPWWowbnM2ZmwrL3RYRU1neDBjMDNOT2Y3ck82M2hkMlNmcGtPaWxxMmEvZjUvZjdtald6QXcxMHo2TDc4ck9yOURadTB0czhFK1UxLysrWCs4MTM1K3Y2TzFIK1UvMjNUdlR3OUhWeHc5eE54RmFOYXhwMEg0NzZ6cUhVK3kzSFQrdVM5c00wWERwMHZ6WjkwSlRlelJ5M3pmV2c2dDZGRkY5OE0raGE4QnVEMmg3aS9keE9qSFdvVGVlMTF6U2NOTkRhMjBpN3U3bXZVOU94aHRpTmpXVWxSZ1Z0SnMzWUlIZi9qZUU2MlJsSmMzNmN0Y216YVd4Q2MwK0d5V2lMSjUxdnZxc1MzQnZGWWYyWnNmRzkrQkc1N1dWa3pyNE12ajN1UjNVWUNhWmJtTkg3OWVZeDlpZnFsOGV1MHZZbU1SNjZZdjRxLzNHMS9MOVhQN0k0SEpKTlBQUmVkOE1uRWowWTYwM3h2VlhwR290L1BVeGV0dzlQWDE4ZmpJMCtkRmI1ZDl4TUxmLy9uME9pL09maHFZUEhFelVvZmY5bWEwWU9FNjJ3T285UnlXdW1sK3N1U2hIemppL2s4dUpzbWwzNkRJOXJkcGMrQTNQeDRYMGFrSEo2VXVkNjF0ZzFka04zUTU3UDd6K1g3N09XLzZmR0ordEROQzlzWGZKdmVyc0dKNkQ5QXhycUZjNTl3YWxxQy84WHFDOEI5aTdiUWUwU01VOGUwR2k2a045YlVWZVBjVDhDbmZmQWJSOWhVN2lQV01HYjN1TGszRHF1eDJxOTdmMjg0YU96L204eXBaL2RZYlBUcHVkOWlVT1dlNmh4L05sdCt1S2V2cHU0YW95dTZZMFgzejJwL1Z5NmQrajlZdE5JYjlsN292ZnVKRTRHM0kvbU9ab2U5c3Rja3J6L0ZoLzllenJvTVM3SmNFbGk3TzV1Mms4V2RZbHhqYmZaYVd3Q3I1bjBySFlWcjBoanllZ1Zad1h2SE9VNldRV3ZSUUlEOXNxOE5XZWxta3JGcjBMNERJbjRML1hkaUlRNTd6TEtjTXNta2xnSXlNZHVPaiswT0E1ck5aTlBqMnNvZklRcVhLS3kxNldzSm0xVHpYaDlFZEF4YkkwL2lQTnRFZlR5UVJvdnNtdnhLczVZSSt4YWhsei9kbmd4L3Y2ZlpEUlBUOVM2QTlQSW9oN0R3NVM4TXRuL1Ewd0o4eTE5ZG8wTjd0NHcvdVgzL1k0OWt0MjdVWERvQ3MySjByKzlmUWFhYzZ3RGQxTmZqekhGM3BwZmJ6MHd1YituU1hPSHIxemZEczc2R00vMTE2aHY3MmdPSGlhajE4QkQ1S1o0QnBNc2Fmd3dOVW1LWmJBbGI4NTFlNFUwNXhBWitnb243Uk1jLzlFT3VZOHAzNXRTOFh1bFd0MU5zUWJvZlhYTVBuTGI0T1YzZkVZV25KY0xkVWt0SmhJWWxlTllvZW4rMnJUZTFxaUdWbkJvWmZqVEorTFk2dmZmOEgvZlByZndKTGptK1QrbVB4Rm96aTdxamRhK1M2N2hJd3lScHl0amJSOEhybm9ZbURRWHNROEZmbjJVKzFxRDU1THJMQ0QyVHZJNFFpcE9ZWjdXT1E4NFE2elh4SDdIVmRiUWMrNjE5YWZwdEROVlNHQlA5QmJqTWZEdnNzOUw2R3N3RGNpNlBVZGF0NlVwSDcySmp0b3Q5Rm80SHJEeFB0aU5KZ3czOGxiajVPaGRBYjZpcElFRm1GcUpPQ2JIYWFHRXBJRTNlczA5MEprT3dRUFdyQVBYMXdSOWQ5UzlXOTV5YncwVDhBL00zbkcreXZTSkpueHVsbk9TQlFJZGU3VEs4OVcrcFdMUUtyWGFSOXBOTDNDR2Q2UERvQSs2alJ1ZmV6ZEZpYkdPbVBkTWhqZ21ZVGpYOVFyMzNkd1FCRm9ielBNd2N2ZEVCbnZudHl6UXA0MkU5cVBIdEVHZUU2TjI3WHdvWHJQMGJGZHArT2ZqMGxheGF4VWFLS1hyaGhudnAzL3JjYS95TnFHeHNWUXM1TGFYdVk1akdadm1PWWUvK2l3TWs4NGFNKzdhRkRjL0J5WjVuVWExdDZWWW9yd1hWUFI2QVB0UjB1a1oxdS9OSzlBK0ZwNXZwVHFLOEl3b2FrWE5zTXUxZWp6TnNJMEgzSEl5WDdzQ1IyNk10cEZudlNDRzI0ckI1N3ZvQnlnTTA1ajNDRGgreUdZNm93YnZYeWt5ZWtmeWVxQ1gxc21VNDJ3RTlrRDRBVEs4L21pTEU3UkNpaG9MelhZcExjQTNaNzFSN3MzQjJ2c1lMemNlMjEvdkNTYW44YzN1cjhmckFMUEF0UWxlMml1VWtFSW5BekJUMEtzdSs3MlV4NFhyOE5EemU4ejNJZm9PT09haU9Jc0Z4b3ptUGtJRG5Ed0RSdXlPNHdDSzl5YnZtU3grcjBmalIxaURnV2tjZ203aEMrVnJSc3F3UFJZQkRwL0wvQmtqMHpsRWdOK09WT1NOMkwvRFdUWDlTRS8wbjRIYlhsenZoODdubjhyWDUzU3pBbzNMUE45bi84LzBzVmlOZjJEMjVPWlI5MzdtOExNNlgwOHNManRJKzNxN2JSWExlbzEzbGFidmUxTlp5L2NmNXdrbjd6dHpyUjg1d3d4ZVB3OEU1ckRReU1xeHlQbDdiMjhINW42TFdZN3o2bnVQMHZPQTE5anp2ZjZqM245ZVc1WjhsOE9KM2tQdW5rU21zL2lvTmRyVSs3d0dwOXVRdTlyWXAwM2UrK1ZHZXRjaW5tOGVVeFM0bGx3L2k5ZXBpaHlod05DV2FoYnA3Ynh5VHVhckRBZm5XUnFhcUNwT09BWVU5TmoyaS9Ed3lyRHJGelVqUk14VDJwLzZ6ZkVYWXY4ZGE1MFVKV1Q1NUJxNzhFaTc2dWh2bkxNVmI3RXB4VFVnWlMrSTRzd0RQUVhRVVFiTnhWb01oNXcvMlJWYWdnMjBZdCtET1M4MFBCZ09hdFNUNjRlY2YyZTJxTEVlNTgxaWJndmRWY0JiN1FsYWptZkFWN2hoWFZuOEZuZ1hOZThoY0gvR2tjbHcyb1VmQ2ZUTWxwVzRYbWoxTU81T0hnL1dZOFNBTTJwMjFxZ1BhenhCbmtWd01pS3NMNzF2RDd0NmlqeEV6NndEOStmbXZ2MDNtNU52M3VHZlhVVW1kaFBqODhUeXFpbkROdmRMNzlnVVk5T21zUmg1bm5DZWlqRWlmc3NDVGJXUThSS1N3STFHdm5lZkRveHFmSXc5aUV2blFvY0RkZlV2dnV1a2RBL0NFNVhYeEpXdnZELy9QOFBuaC91Vm5FZDBpcnI2Mm5jdHdueDVWekZnZjVmT1pwaVE3VkJqV3FvL252YnNOMTd1L2syL1E1K0I2Nnh3bmhaaTJ0VWxmcnFmT0lDemhQR1EwQ05xcXIzeUdUZi9BK1BtWTB6bXkxVFdkM0VUdU8wU2pxMzNjWEc2MldGN1JGS2o4WGF4VjFkY1k5QzN0OWlFM2hYRVFRTlRYWVd0RWF5ZFl0N1JYSmp1SFhmTm5rdUtFMW5XQTdTV3lMUEh2bWUvWHYxc2tyNFFITWNML1piSW9PZnlUSGlTTG5ETFZzcHh5S0FQZjA4WlA0Zm1Oc0tmbjQ1SmRPQWNhNEk1ZHNJSFQ2c29MZko2eUYxMjlMbWdIOE00aFJubmdLZGh5eVkrNkJUNDB1czczOTlvWE1KMCsrRzZ4YjV2Yi8yV3MybVNLMkhYdUN2aml4Ky9EWlFQckR1SU9HZUl2TVhWL3Q1eTUyUjFUNXhvVGhrMzlCTjVDM2hQN0t6WUZmRW53ejFCRFJXWlR1Sjd6anJxM2pGTU9UdExOeEhFVnhEcjBybnpBdm95cHFPZ2lZN0dVL1dSMWZ0V1QwL0szY2wzSXoxWCswNktUZWNRWnZxMHZFNktmUHZ1by9lNHo3ejFnL0xXM0ovajI0ZjAwVVNNK0NnOFJJNTFKNXdpMTkyQXJrK1ZqNUVPZXF3dlhlYUIwSHc1Y08vTzVZZTVQcnJ3dkRuS09SN3E5YzA0TnhZNC9ubXNDcjhMdFZNYXoyaWRERW40WEh3QVg1cjFGaTl5b1hPYzYyVWRNVWs4RnQyYko3eTNQdmcyM1gwRVRscG03Z1pKWjk1QWIrdkMvQlI5NmdvdVF0VHVWWnIzbzdsT2ZIZjBPdWl0dHY1OE53dTFUc1kwb3F3MjN3UFNRYTlYNllOUGtzNmMxVEtKdURab1FxTWxlQ2lzdUdiQ1F0VHN4UHdFLzVyeldzWGdheE11blhSZ0drdmZKV251MXcvMS9yeC9lVU9jOUdyckV4aUhZMDNlTEhMdnluNFRBaThEejM0YlhqZlhlWGFiMXg1czdpbC95dU1GVGVnN0gzQzhULzRiTTk5RkN2SUdzMEJpWHlpOTY5dml4ZmgxcitTdm00SGJYb1ZhRE53TDRXRlpjTExwL0MzRkJqVFdhdzI0aGxEOS9sWENCUURYYytqVjZkYzN4VXNDajk5NE5rbHpYWTFlOFYzVzk0cTNVYVZYQjk3L21kQmFmYVAzVlkrcGdEbUR2SGpGMWo3d0UyNkpSWmZTS1czb1ozQWQvN1RRdlNMUGZYM051YVV0OEo4cjVwSHdDb0U1bFBjU1ljKzhzWWJQMGttdndmNU5FeWVMM0xha1BnM3NjWER1TWp5b1hIeHdQVmJ5WTdDQ2RLeXVlTjlpZjQvekhudUpSMEwzYzZzRkhKMWQ1Tm1INFZ5ZmluK0g5NzJzNzUvNWJoVFRPSzJNdmN5eHQ3WG4xdFZjenl3eVlJOXFQbmVZYnRTbGZaVHBFclhvV3JGL0IxMGl4cGx2Zm1iUStPY3BLbmxDQXk2MkJmTlQ2RWZTdmEvdTNSQzhkRFlTM0FEUGQ0a2lVVGZid0x4TTJoSTVuaktidGtCUElFWDEvVTlXOCtPWXhQclBjdCtsK3h1dFVUa2VoWXlHRVh2ZnY3K0dFY1RTWTZIZnhibGM1NTc5ekxtdUMyM2F0OXdnb1ZWTHoyVE9aVGh6YmRuYXV0aVhMczVsZVgrUkRMbitsOXQ0YXNqNU5zbGRUeWJIVktBUGRiMjJjcUY5SS8rK2N5OGVVUWZkNG1TNkFZM0x5VTVvNTJ6SzJqbGh5OWxnMThqTzFvVmwzbFZUN1psbU9lYVBjMW96eFR4K295bERjbDV6eG4zblc5WXE2dHVFNjNTSS9oandPbG5NTzFMRHBRWDEzK0tjSmNCcFFPNStNVENkZmVRYTZ3djU1UVo1ZHN4Nml1MWxtWHR5YmszSjZxWkxZWVQ3T3NHSnZjSkpOS1p4ek5tenJObllqNUhiWHRCMU1LV3hTa0pqUG5LSSttTGNlYjJqLzNpazQ4UDJHWng4bldHemt5TGdkRnIwL2tpNGZGd1BETjBkZys0SXlXZ2VBTy9DVy9BZWRwRlRZZzM4R25tOGsrTmhIeVE4SzdsT3NjRGxyMmNSOU01WnpaL1Zvd0NERDM2TTRDbVIySUp2QWVQc3UrZjUxMWRveHYzZ1dOWUpjbjNXendLYzlGMnBQNVA3WVpYNFNTWHY0d3Q5Ry9tK3AxeS9zNUgrbDB4dnJzbCtMMWU3ZytlNHFJOUE3K3YzUDkrWjk1bjhXbjNqYTRWTmtpQjMxUGExUFJuMGhXY2J6ZFBwdnNaNjcyOThyczZQaS9DL3l2WFFnYy9GNnJTcHI1RTFlczg1QWZud25iU093dFRjeDNoKzVBR2p3VDREZXZ0Y2k0L0gzRHJ4TTczRnRZRTROMzI2Qm56Q2VhK2RHQzhYTStSWkdXNVpCWlltWVI2dXdWaytvMndkanE3bHp1NXlUK0NLZmxqUFdPQ1dycFQ2WDZ6T1g4ck5ueE9ENEtXZFJhNlNCdTdYcmUvYTI3QVBIS01VUTM3eWxyTVFzdkZtdVpuVzJZUjl0ZzlIR2xHQzd0MXNyTkU4SFhUZFdqUVBLZGRQNnpWaTdKZkFkSElPSms3YTIwaDRlOEs4RzhVUnpGMld6N0srS3N4aHFJMklzNzNzVVM1MEYvazFwYzdjaHZzUm5XY1dkbXU5N1dUMEpVaCtCb0p2TTlQN0x6d1ZDNjUrdVY1UTY4MVA3MjNTWmxxM0dsRnd5MnB6VEk3NG0rSzc0U3pVbkRVOVo0WUZ6d1I4R2VBOG5OekdoMUs4ajdDaGw2YkE2MVl3bkthOVFnbWlZNVg2V29HQmVwdTM1REhJRFQzbzZMNTVuVC82MkxVWEVMdFU0cVEyaWJLQ3p6THM4cDRJYUFsdjRDd2I4aHJtbjJNNWovQ1NEckY0TDdQQkF2QkdXemo3Sm9QMENrLzg5Mk5Xb1Y1Rjl4cWJvS3M4L05qZUJqMEZ6eEpybTNFNndGdGlONlAzaER4clRmT2pOekhvdlJSbWJSZWErM1pKZzVYbEFYMDdEbUN1ZFRUa1NZeWZORGJ3MThlRTcrSUt5ZXI4dnhQWDFjaGY3SHFNaXF6WFg2bCtCT3RJOHJOeU9JYkdlUEttZk9rYjRSbnlNMFdHLy8xbVR0OHYyWm5uSFBlRTZmbTA5dDBSUWNYMTF3UFRpWUZMNVQzT25qVVk4N1UwSG5DeXEvU21obHdIZXRqVkZkeFNXRi9GZTZ6dWlZQWoyUzhHM3gvTXhWeFBrUmZPaC9PdytiZ3luRHZVSklaZXJ2MjNZVnBDOXVIN25QVk02MklpckRGZTNGWDdwQ1JHN3NudExKZ0gvUEdaNU53RjNvanJKTC9KNDFzbGpVMDFoSDZMczZCNUJNUU9mUm9yZGhhRFBzMkQ5VFhqRE9WOWlQWEE3TTFzbnE5akYzaCt3RjBOTTMwYmVUTHJpdlh6ZWUwYytqSTBOa0Nhc1pMQmdrdnJGNXl1b1cwUjAzdGRQQlg3OElGclByOGRzNXpER0cwamR5L0xINnFPcTh6KzEwQVhyZHd6QXczeHZ1em4zOHY3cExrSmp4VXFmQnlhQThkbC9VOXhYOGZ6cmNqYitxTnR1TFFKNmpieHphbHc0UmdIeUhRMkllalVUVk9XSTdaTDNsVFd3VzFGMnpEWmtKRFFQQW5pOVg4THpydndSUzB3VTI4NXBmQ1p2SGJGem1hV2Y0TldZZHFFY3lvZFM3d0hlM3dGVHU2MjNKanlNOFBlTEQ4M3IzemVSdmp4NjJPWjNQK3VRVHp6Sm45NDBsU29VNk95ai9mUzJmZzUvaUpmWDV5alpXU295ZnBrSEduUVVrR01XNTNrZk9jS0xwcHBTREl1eHdKNm1lSjhrMzVmc0JkREh5SUZMVDNUbU9NV1h6T3UwbUJ0TlBScWVwZi9hVE85dG9hNFY0bmE1SlU2YjFldDZ4dXQ1NzVGc052UnBERENKMzNLMVcwRU5aRkt6RmpvUC9UdGJkNFhtT3dBczhwN1BMS3hOMkJIbUk0U3krMGxOQmJlakUxSTV3WDB1YWFiS05lbFZ2TXpsdU54SDI2UkE4am9QNzdGb3RBWXU4MTA3MHI3QjBvY3hkZGl3cy9YN0RMT3ZGbStXS2tuTG1WeUJqcit6QVBCZC9manhybHBjdy9yWm5tWGFleENRNjVYZk0zOUhMK3oyMTlmb3Y5K0Z2ZVpjMDJaNS9uVFFCMjkvSnpQSG56Qnl5ejBSRTBqODdWNEZTWFRaWmpwYy9CRXp1NGVibnUyeXRZSHJ0TGpKSUFyL3NEY2F3cmNDZWZBUFhFUFIvcUpNNy93bzFrSnYxa2VMNjk5OTQ3cm51eEpxZCs2WTcxMXFQOUJEYXRjdjhLd2h4WThKdVFoZ3VlRmhrTmtHbEt4RFBOVDVYdHlmN1RDRjcybWZxRW16VldhR0xLYXNkZGV2OEZlOFlzNE9PZHhKOWZIRnFGR2xqZ3hsTWl6eURWN3k3VDAvYXArMWtqRmZjYVJwVGxYNEtKeVhWWmFKNVhsbmdLL0RCd1kxcnR5Mjd4TzNKdUZTMmRkN3BGRmZVdWxNVzVvZHRhQk8yclR0UU02d096Y2xJa3JKTTdUcTduSkJDYzA3aDBSZEwxbWs1RmY0elNXZjRlMS9jcHZMV0RPUkI3dzVWUGtoZkljUnM5NkNVeWlJZTl4aHBiV0ZrOEVibWEvWlQ1Y25iVEVlMU1DMDJsenpUNE5lUmFyZjNVL2xKTzZDbHNqRlhtRHEvbUpFMjkwaUpqL2o1aTNQMExUU1NmVDhTekkvOGF3OFlIbXRPRlo1WE54eGpPVjZUZGNYd092eFpJMXdaWWhMNmJuRFhnZVJscmNQbDZySmUyLzY5OXhJejYxU2lJejNyNWpuWXlRWjc5aWpYTi90UTY4RS9DYm9QbUdlS2NaNkN6UWMwNURianVXT3hjcm5nMHI0V2tXdUNLZXl1TW8xaWRtZTZBRUh2NWQ4MEhNdWF2WEJOdlBLMnZpSi9JV1M2RXJVK3BkaVQxbUxhZWxYK3l0TEpaQTRPZUhnS1BOTlZBOHV3MDkwTkphblBhaU1laXdlWVBaWlBxaFkxZk02ZXZubTF1c2k2TjltWjVUWW16TDJJQyt2c1VtZVdsUXE2UFhoSG8veEhQOTBRb3h2MHlHMFJQNzlnZnFBVFNOVzBwei85YThZTkN4bHFrQm50UkVjL2ZrbUc4cjhCeElJM1R1c05nQmNLSzVoeGlOL2JQQWxkTVVZNXFwdlptdkdTOEI1QXZGdmdBOG1iNk1odW9WNzZuL1FibXVkSHpKT0hXK1o2MXErVlpYOUNiRzRKZHVaRUh1OXdlL2xldGVBZWFKYWQzeldLNmlyYjFBbnI3R0xWaW40S0dUeDVoTUh3KzBoWmhtOFo2dzk4Y3hTUkFQQ08rTktPYWM3TzNBdE9yNmdySEE2ek05WThnRkdRYUwrVVVLL2l0Z29IanZrZm5kMGpQRU5ETHM3bXQ5LzV2aFlhcFluQ3RyQ3dsS25BeTViZEIvelh1UkRNOG52R1E0UDZyRC9Wa00wQitXMlE5WW54K3RrQmNDZGcxNlRKNTFLT3JaNmhaaWZZMnV5WTRhWm5xT1Y0N016azRpdjVYV2xLMTkva25KTHlrQlQ4a1VaVnpUaWZGcjRqQWhCeWx2MmlLMkVQcFdSNTZXT2UrZVl3US9Eak9DWlBUQkxzYVlET04xa3AvQ2UzQWxMQ3ZFVWVEMTNxai9BVjRjRlYvUE1DdjFHRFB3NmVEWU9ZajNZcWlGdUcxRmFNaDhkTCtxdEliZjA3Y2QrSjYxNFhIcm05d1A4UEVhU1JIaktvcStxL1M3WTVqT0JkdHpTajRSWmYwdXdPTzdUbXZZSE44anhmZXVhR2QvZTgrOEk3MnlMaDMzMXE1cUY4OUxmcnJTdlo0Y3I1ZmsrSWhKWmE1dGNNdEpvNjZhZTJrTlB4UUx4WElsbnNlOVoyNk5DbDl1L2plM09GUFIwVjZINTdEWE5abGI2OEJ0ZzI4elRrYnJ5R1YrdTNDRzVyaUx1dy92NS9KK3dYdkc2WWZRM3l2MnRDUGNTSW0vQ3p5WVJudFpYb3NIdkMvRStodzNQRERqR0hKS3RzWkZUNGg1L3laZk9ZWktmZ3liMTYrdTA5aDczenU3cnQvL1RpeEZVM3loSklmbEhYM2pLL0dHSEdkRXo3ajN6UG1TcGxWRmczSVpaaHozMDJVK2ZQeU0zd0xlb2NsK3l1NHg5NVJrYzM3ODRlZHlaSDU5ejdoTWNWYmlpQmQ1QjQvTDN2UzFHVCt3MFg1Z0hIZ005YkZqY1EwK3dwWEYwK2JuaytUblpiRVJmeU04aFJuSFlhSkMzK0thWEd0U3hJL3MzT2xiS2oySDBWd0hYTnZ6UkY4RUxzbzFjbG05bG1IOXBYd2IzK2FhNjRGSlVsL2JxenlYVWFvNUhOVDdjM3pVVUw2Zkt4a0hOc0ZlWFlPNU91S2lsRFNYNWZES0hhWFFzYnFUMEVkcTVpSFUzQXRIcmk0M25PaXZlUTV4bTFxUDBPdzYyS2FoK0EwNVZVS1hLbFRzT0RKN1o3bklkQi9OdVVoWk94UDRvanE5a0pMbXVkQ0dCcDNJNXduRHNxSkNGMnNMNjRhZGJ5bnl3dlBjNDh2Y0tybWF3bC9CSFdtS04yNkE1V3djMnpHT3hRZGN1MG5zSm9meEczSjk3ZHQ1Q3pRNGc5N3RtVWZYbkIwSDd2N1FzQTdiRTkrRHN5dlRMYnN2Zk1CeXZHcFN4SHlnTzc0U3ZtcTV2anpuNGRaNVpVVUoyV0xPSFEyejNTelNqQXpUMktVbGZ0T2grV2VaejdBTGs4NHlUSXhObU9reDZLSFgxTmJrT0FSbk9Nc0xtd0F2cFZ2bExqT3RQOVluWmx4YjVrSEs0aDJIZWNMTDRXejRzeFIrUkZ6ZkhXckN5SFIyQ01ZQi9QYUFyNHRiRnVnNDFKMjlUZk04ZWJ6WjZYbVQrMFFWTmIreWhsWjhBbStXZnN3ZUEzSHpsWndSVnJlRXVXY3dyS3FvaWJCK25xTXc3bUxCcjJmejFFZ2lVOEpicitRMUs4NjE0VnczR0llMGluY3BlbE1qRXZWRjNZVE9QWlFNUHdaZktWbDdPeEduVGt2dnZUOVNmTmRhUTV4YXFzMldPQ09RTDlQL2w5VnpGeldxWVZjL1JEbmZsdGVSdlNLSEdjNzFFVzdSZDZYR3p4UG8zZEV6VXhLejBMd09GNEFuNXV6S3VVWlNaRHAzcGZ3NmYwNnJCYnlzUXlEMGNWZytHUXU4djlUN3Z3cHIzeXorNVBFQ2VmYWliU2daTTd3ZGgvejc1VGtrUEVKL0lvL0FucGZINmtJalFUS2ZGbWNNcTh1TnRnTVR4ZUY4Tnd1NER6THo5ZTZrdUwrQWVCMXFFbjJiaE1uZEIrMVB3T1c4Y3F6Z3U2VTlWbWdhZFpJai9qT01WU0M0NVdOWnpYbm5FR3JHVXJLMzFIaTlpSmoyZlR6ckN6WFlvM1hFK1g1ekdSK2RkM0R6R3RaRnI2MzN5OGZPdjdRZTlIdndaYmFSMWliaHkzWG4xeFBvRUF6Szgwb0pUSHBtTWQyZGZPL1JPalRlM1dLZXF6YnNQM3pNZnRLZ3pudUNaNUo3YlZScXVMay9Cb3R4dWUvbG11bFZ3TDlKemxteFArVTVMUE9LK3BqNEJYeWhyOXhiSmxHQkRhTDNhZGw1M0JxcHZtY3R3b1RtQVIrekwwYW1jeGRkR1hzNTlMdmxlbGUraHpQOEMyWWVBelIzeUQya2ZPbCtCWnNIcFY1OVhwOHJZWTlMK3kza2pDbHlDYXlmRDNyUENwYkRialIvRDI0Nzc5OWVPWThjblBBK29EdWVZZGZJZ2hid0psdStaNlVDRDEvb0JCVzRDTW4zVWZiVzViby9uVzJqY1piR2s4bWZCVU1hNjlmWFUxWTRzY2x6L2VjZ3h2MmIxbDBJU2hCd0hXK05mN05kbE5EWUNmd1NSQzJDcm5GV2x6K3RnMlBhVzZnbkpzNGhjTUZUaXM5dmhsUEtkWXptaFc4cTArVHVzYnkySDlFY2pwNkRMNzRHK0pNWHJLbTVubHhkZlFlQlYzdW5KYnpQT1Y0aUh5UG1rMlFzRVBpcmowak9oZTZQRk55Nm4wVmFKNFA0SXR1QnpuYnhkOURxNWpvU3JCY2VtcDFGNmU4a0JPM3E4UzFxUTAzMHAzL2xYRXNDcnVuWlZLZXJYcGNPZERSWE9Ja092T2ZEOENBdEp3NFRPL05kc2g3MDBRcHJlOEVYRmZNbERrR3JPam93L05BTTlybkFHd2pPam1YM1dZOUo5SlNabnlpY3RXN2dkdFpNSDY1OTRGZ0lUK3lidFp4RXd5SVFLNHI3V1FxZC9rb2ZieloyZEd2UVo1b3Y0YnprWVpQM3ZXcjZXcEw2RGlkcVMzeE1SUjJuVGFxeGhhNFZ6My9IK3VxaUhwcmR1c1pQcmozZmFGeFUwVWYzRTRpYlNwNm1neEwvMFZLeCtWRjF2ajJKRW1kOTVYT1lZdTA4bVk2RzNGMjU5Z0M5VmM1TmdQaTN3SGJleWZHOUpEVGd5eHkveUJ0SjVSSkRIa2Q4ekhqeVhPdktPTFNpc2NQWE50M254WndYdWIvd1RmQnpEWFA3Z055OWJDMFFZcDczWTZFK3RkVCtybHBxb1drb3daVnpkRXEvVzlGVElBU2I0L1dnUDFLRmZoblhGcUo3L0E3cWhwTzI4RGZlNHI1RGN4Mzg2Q2ovbG55WFRLZDNVdTZaNVRXcm1PRzZvMWNhajM5VXJoUjQ5bG9PUTNjcXR5UUs0R2VaOXNzaE1EdDB2VlUvVjhMVHNqUCtBM0xrMitjaWErRFUxMzlPY2w0cXM0aU4xY1BONmxvTnZNN2ZyUmRva2pUc08wclRPSEtTWTFRcmVpOEg0WDhOV2tPdVFXUCtGVjdxYXRTTmlyNE4vYmU2SHFZMmVrV3VHZzlNOEJiTVBpUXVZMW9yRnJ1L0k0MXFGZzh3VCtnSjkwNnNhR2ZZQkNXR2l2dGppZHAzRTR4ajAvT0pjNTY0ai9XVk1aRzBQaHp6SDdGZHJsV2Q3NmY4MlpiTTB3L0ZrYnZuK0JXaHU5WnUrNjY2SG5Sanhua3FjSks4MzdOWUQwd245YlhPZ3VuR1BzNG1aUFRqYVg3SGZPRWhiaTR3WGtoNENNcnFoOUZjaHM1TDhPcmltcE5MdHJkeEwvazF6enRndnc2Rk5oejd0MXlYbXZWbnVRL1V4K3piTzJuZjVYcmNidTZoSExMenIrQS9OTURiTnE5TGcyL0h0WE9SclVlRFhTUDNuaXAwaE1zNjZZem53OVl2MUNkazV3UFRPZmlBbUY2VDgxNGZUaXB6U2pLMlludVA1UFh6ZFNqNStVMEFmdGx5c2Vwd29xdDRPU0tOTUx1U2E2QUI1M2pEZXlDMVp6VDM4L3FibnRFYkV2WWI2b2pWNmh2cFErUlYvQWZLOWVVaXJ0Tm9YcFh6YWptK3NrZmYwUWEzRVBOMEJXeWkrQTdoR01YcERKdE9rbk54V1I5aTRYdDJ6SGovaFI3bnBOU1ByN2xuRlMvdEZSWTRHdGRlNUZqTkVuOU41SmxqWlcveC9acy9DOGZ3QU1ZQytpVE1JNC9yRHRONy9DNTZLUzBkMWliVElHYmVYWXp2bWVzMTFmZXpHdFZtWkgwS3ptcXU3OEllOXlQZzc5VDN4dVY2RElrU2NxQjdMTU9ZN0dNWkhkNkdXRXcyVDNxUy9lcTNlLyszMHZjNUZpdm50aGRjUGxIZnEvRTdlMC9Pd2JRUWJUMjZSbHZNS0gyZjVaeXR3SFJTd2Rsa1dnRHl2dG5YK21ZMmYyNitKZy9YUEhQVmsvemNuSU80VC9qNnoxNXZYaVA0SUoxdjdkaTcvUnFPZ25Qc00zK3NHMUtNSWZSYWM4OVdNVjVTdmdoMFhobHFxTEYzSUhEdmtkblpnaDRzMHpYSXVNWWN2STlTRFB3MzBxYVFyUXNvdk41b2Y2L0RkQS9wR2NoNUJ1UExHdWViMG5QZFJDdFUxRWliNXVHaTlpclduZS91MTFXUG1weFR3WG92UW5Qd0kvUHFIdjlOd3lKb3ptcWFuSk9mNHhEeS9JL2piT2ord0RnUW81M3YxbXN5TmNVNHk5ZHZyOEMyU1hOVlA3VDJKY05GbGF2UC9xNXhNQjBQR3JlOE5Gc2owOFFwUENJbHZiYkMvRHNWNzZxNmNSUDREcnF2Y3p4bUZQUGUrUzVpdkNPSWgyL2tiWlhobHFNMDliV2FKaDAxTXN1ZVZsQUhTNkZPd0dyZzdMcVRXMm9NajE2dTVVTFc5cXpaOTNSZkd4VjhTUzNlY2l4NGZoYUt2ZWI3bkhuR2NZMnV4ZEFscWRBZGV4Q2FRVHgzZnBqc1pxQ3BDRHA1QkdvbzRLR3ArWFFjMTh3ckE3UmMwMmUzazZMSjNXemkrZ0pqL05CRWMzN1lyV2dWWmZSOERUUElVZHBzNzJZNmtCSnhrMnpOWWpNd3VLWllqNlF5K2w3OG1SOGs2Z1BqeUxYV01qNENUWE1NbW92aHBmM0VZaFo3NEh1ajE2dDh2cmdYbnZDQm1KakdvZHdqbWlxeFBud2FxQ1BBVzQxZVMxanI0ajNKeEdTOXpnNjViY3Z1NnQrd1J0Y1plTDZ2QS9CVmlXZ3VFT1BFM3VKcjRqREptb292ZlA4T0g2ZVZYUElXTEhuQVFieXhFanFpY002M29qUi8vdjVqb2FGYzFnYUUzQmtCQm9ubDg4NHFuT3NLMWpZRUx4OW5ZY0o4aCtnNksyUDNocnduWE1vVlpkWmdpak82VDRCZTMzYlFYOFdJODBicC93Y2FlTmZRcytLTDc0Sld0cGlEaDl4bnhMUzNOOWFmMnZoZS9JamM5akl5WjE4RzN3YnFTS3FlcXE3d1lrOXdFaW5CdDlmWjQvaERhdFQwM2l6K0xMUFJ5Mi9yZzdVTWs0NGE5cS94d2RMNy9Mc3piSklOMTM1N0JjOGZ6Y25vUEVZdGF4dDV1c0FyaWYwYWFtUnlIUHppVEJxWWUrSjdGcDFuQ21ZYXV3ZlJkK0o3Ympyb01UeUs3KzVtRC9PU0h5YzllK1RlTTNudWoyL3NpYWZHejczU2ZIdVphbEo4ZXBla1Q2YVRvcGI5K24xK3YvOFlYQXU5Ti80czgvdXozdHgvdlZhRXVrWG1WZld5RWRaNGo2UkhEZ3lUUjNNK3hEWFBZdERMbzdFSzExMXE0YmsrUjI0c2llZkk5enV1cFV2U1lSZjAxSjRDMDhob3ZJaTRsNUxvTDJGUk56WTdXV1FhYTdiZld5dWtrZlNtY1V2cGVhWGlGaTJPdzBUaXN3MzNRcXlSaGErTVl1RkQvcEhuNjVOQ2V1UHliMlc2RW5sV091QThsWXBPd01tWWd4ekNsa1BDK2QzTTVyMTVoa094Q0RKSkJwOHhuTW1FN3ErVG5BZHlRb01BNWhXUGUyWDRJTG96WFN4RS9CelRIRFFDM1ZxaGt6bmlYc2FSbUtNSFg0c0pkcWUveFY1RjUzWmtPaG1OR2IxNWpQMkorc1Z6TnZIUWU5ME5ueGJwUTZaR0R5K3ZxeDlaQjQ4bmFrRC8vdGhWMmtQUytaOXhkNzM5L3ZJMStURlJvNGY1K0dQcUQ2NXhOK0Y0NXNFM1g1R3Y0ZFhuN0xmQksrZmplQWhWKzVXZXEwaWJYYlBmeWVFVUREME9XNk5wMExlMmtSdTlDdjhOME5aY0xuaC9FZmpwR2Nlb3hIaCtQQmNMYlRmRTFocG9zeDNGcnVtZ2wrUGpENUZKMXFBWDRJNW8zQXA5YTV6cFN3UjdyNXdPb29oYm8vNUNhUEhUUGZnRDZySXdSc0N2dmE3ZVgvcCtwcS81TXk1eWpoRGswOVpoWUk3b0dDc0k5cFBSSWRJNkdlby9Tdm85RFlxOEpmZEtHekhmY2ZwM2JiL0dyWkR1VmZNdzZiUkVYQVo1L1Z4ZDRUblhhWlR6RXo0TWV0RktScE13ajBHVHpoYWJUbHlMWlRJZEVpNGZQM0srRXpiV1VPOTR5ZmQ3eUdXTzl1Nit2a1ZGTFRqM2NTcnlIbnAyR09NSnpVVTlTMFBlZ09QN2o4OEEyS2QzV0xPNTNxL1RIcGhXRzlhNHZQZEdIbGZ3R1ByRkI5MmZmUnk0U3E1UjVidnROcS9QZkxTZjh4aTVOQWNjRVd3eTdaRUt0K1RVK1BLNm9ud3N3bnE5YkJ3L0RxOWNycVcveTh1d2RKMEM4OFoxc0kvbVJBUGQwNlBjMXBmM0l5dzQrbDhHUmh1THM5YWJ4SGpvOWpiUEwvZWI3NDd5SDFmTC8zdjFJeHQvTkc2YnJvTkgzN1VJYnVUVCtrNGZ0ZmZyWHA3QVNYY1dUNll4Uis3K2NHSWRyRVI4MzZSWFU5MnJDbTNoZ0dIdTZKbko2L0RPNW5pTk5aeFQxVEdjMys5SHM0L1UycnpxTzI5eXhpZ3gxb0hid0grUDQ3VnlQNWc1MTlFdXY1UHFuR1M0eDZTakJKSWFuWURuZm5vRkhZa0htQWQrNnFrZDFzdHI2Ykd2T1g5NjJXTDJaMzgzZXdEdWJ3eGNqdUZTMzZMZVB2WVRaeDFtQytsMVo4MTllbTUvUVpPVDE1bjltTi92SHNiTjZsSXl1aWQvVVYxcXgycmpJOEJyWGhsL3FYNnlYL21xOEdVR2pYM2d3cFRqSDZaUjFDYUJaNy9Tc3h5Wlg2WDFDeUNuN3dPSEZPSXMrajA4dVpzNUh0Zk5jeFd1bThLOWcwN25jdnEwSjFXRHpXdXF2MFVkdFhMTzNMME8xVjM2UTkzb1EyZkY4ejd5NTUrTCs1OURSejJWODIyOHlldnFJZnY2TCt2K3Y3cit5bXFpVjgxdmk4YldGUTVxeU9xZ3NKZUoydXVRY1dueWN5a3lPeitSZTdjTTVUUlB0aGo0YUJCdnJsbC9KM29OUUdlcXgvcCtjejFGcnJQZ1hnK2Z0ZFBmenJjWStwY1dKbXdmdk5yWGNFSFNxZGp2aW53SGFtQWhhTDd0dDFFbVloUzIxd0l2U3RSRnBYSk1SMFBBQS9Gblk5NFBoeHJhbTcxY2pRUGVzOFlUY1ZZOC9vYTFzTm5XNjk3OXkxVjZHemNSOFRiZi81enlYcmxJdlZiN0h1cGs4OFhQNGVIcjRyOTd6am9admdwWDZreWV5bm92dks3T3VNclZQRlQwbFlSdW5wUi9sZmM0Qy9xMkV2WWZ2d3l6RHZpOWgxbWJudXVIWWVMYytjQ0xuS2E0WlMxdmo3bUZldEVBdWNaQ3l0UHVoUDVLcURuWnhIUmlybHV4RHJXdk0xOHpzakFodWE4RjI5T0ZqdTUwTGFmWENibGFldHpMTHJTaEdFWUlNTDN1ZURZRmJMeE5oZzZyV1F4NnBWNDMvNnpVV3RPWWZvK01iNi92MlFyeUxEb096dy9HeG44MmxFMWxYVTdVNlBuUVc0OWVyTTZmREorc29Ja0tZL1l3R2Q4VW85RkFtM3FETmZ0aUxOckVJKzR0OWhmRjJDUUxvU3RSaHhQTjlaUG9jNHBZZzJteXp0R2s4SHowdVM0cjdpLzQvNHU5bkJ4RTNGSVhGNEZlMWZ6K3RaeGZpZXM4VE80VGkrWjBOQTlLUkgzNXZ2Tmpjci9rdmVEbHd3VCt2L0o5ZnMrcitybmxKL1RjZkU2bXI2SG1yTkc4elh2WE1ublcwVGlaeGlGc1Jkc3dzUThGWG5HYSszVWhjenFiZUNPbXcxakhjMkthRVY4Ry9IbXcyMWtnOXB6TDBqV1dnLzcrNjZCcnZQcmVvN2ovY20xNXhmOHU4c2lpVHIyVGZ5N3hMb2JIdVZvbU5HZWdwbHZNOVluUTRLTDNyRnVoQm5vZXRmZ2drV2Z6NTREMU1QaW1kQWJkcUxoR040UThlekNKeTg4Y2M3d2JlOTVxRGw2Skp5VHk1cTkvTW4yRmZEd1JlR290Vm5YcnQxU0QyQWF1L1RMV2pEVTJyZGpYTmdJWEFlL0dNZU1NdDV4bFVOSWZFQnBpOE16Uy9WeXhkc1Q2WUhQc3g1TXlzNVRpR2xaR24raytydFFta3M0S21hTnZ2cnRmKzRueEV2Q3hxejlyS21OYjZTMDlUQllQa2w0WVg0NWoxV0dYWVVuRW1UVXM4Q3A4anluT2pYeWVTWEErZnZFOGhCaDQ0cmI1K29DYTBJT01QNzNZdCtCTVhzVEVkMjBTemxsTnFmeDNrZXM5VE43TTA3eG1jT2s5aEMxbkNYclVwclBnMk5kYmMrbWVJamNDRFczazJoT0duUzFwNVhDOExkZnhWY29hS1BtOTlSOXpMQVZPbkZZcGZ0dUdlUzh5eHgrVytqREFEY3k5RHQ1d3BXdmVlK0ZoVE5Ld1pjZlkzSXYrSitpdDRPVHJESm1kamU5eS9PbHhuM1I1UzQ5S2Z0WjlKRWF4ZkZhei9peDQ0RVZlN2dYQnh2YmxsZmVkaE9ldXVzSnpqaEhzeHR3anpVbDh6MWxIM2NVNjczZHk3YXRjSjU3SEEvdzl4bmhKaEFkcFFtTTdlaDlTT1gvT2ZkK0JOancyTzIzQWEvTTRoYjY3WitiVGx1Q1c5U0tqeFlIY3Rpcmo5VGljNkUvZ05lM2FGcGJDRk12RVFCeVgwM2ZtMkt5ckkzM2lYVC94cnA5NDEwKzg2eWZlOVJQditvbDMvY1M3ZnVKZFAvR3VuM2pYVDd6cko5NzFFKy82aVhmOXhMdCs0bDAvOGE2ZmVOZFB2T3NuM3ZVVDcvcUpkLzNFdTM3aVhUL3hycDk0MTArODZ5ZmU5VGZCdTM1aU96K3huWi9Zems5czV5ZTI4eFBiK1ludC9NUjIzZ3piS2JTeGJjL0tjTXRxNnIzcWNsMXZJMXhhVzdybWZaaTd3cE9HN3dlSms3SzR3OG5DcEpPRjJVNzRtY1oxZVpkZjh0VW82L2tLMzZWYjZDODNPYi9sOCtMM3gzN2kzVHkxSEFXYkpHMnFVMXVyK3lyMDBwV09HcG43RmVpeTBudnNDMC96RFhuMjh2eW1IVUorbldOb3VhY0ZqUmR6TDZmOG5sbC9iUFgwcE55dEdhYVQxWENaWG03dVhWSGpwY3J3blFNNlRwN052WU9FSHdQNDI2ZzBsd2NNbFBaVmVCU2xNdSt2OWwyTGUxVDVYRzQ0OWtLcmZwcjdjT1hheWNXNEZkNU9ITC9RUzRQbGFBdTk1ZnAxSWZyOS94Nll6aWJzMjIzdythSDVJbzNGd0IrNFhWdURhREFlWmMvYVp2anZiblRzVDB0amdtWGtHaG5xVzNIZzdvU1haNHo3anhWUHdjRkMrSHlyQkMvSFcrVEZNZmIwTlpxb05HNzVXWjhQNmErNE5WSzRmNkdHdGIwSzNpcmdXMnNJaitYNWNIN1JtMWl1ZnRoSWYvOVg2bjRMLzhXRzc4M0l2OGYzZGU1ejQ3WVh5TE1JNnVwalp6RTZmS0MzbkN2ZUYvZFJQUHJ0eDF0N3djbjdoemF2d1I0Q2IzV3RwOWNUL1c3VmE4aFFHVjlpVE5mdU5reU1KWnFVenRYc2Z2L1lpMVlmNGJIV3lGOUt5czlVWWIyY3NkdzVMWlB2L3RKelduaE50NXF1cjVMbk45c1Q2WHlkWTdyWDVCZ0NlMHYzY1pwblk3UHpFZ2hPRFBnUDdlcHFuZmsrNmsvMEpIQ2ROZW9XT0NYZmJTOGhqOWZ1eWxpbjlGYStGcjl0WEFYZStQdXQ3OXBONDEyUG5qblk3TVNvZjNaUDdIRnQ4NDNnTnRBWW1IbnczNzMvakxsMFR3S2YyYXVjbWREL29MOHZ1RFVNMjJ1dndwYTl3c2xJa2FnVGd5K1dlSmJjL3pGeHNrRmYzNFpMK3dDZXBITzk1UDByL09sdjdyL083a1d1bDllZzczY2xMcUlwTnZKbXZUTHd0VnZoWlB6bFkycmpraDVrVi9sYnNqa2pkeFkyNkZIUVBUYnBaTmcxbE8vZ2F6aytQRXArVHp4RDRMWVZST2ZYN0hkKzkwMDh5QlhtM1ZQdjE1elcrVHMxdzY4MDZKVzhFeThzRnhlY09EZGNZeWYxRzh5SGpVVGFlUitoUmhoOW83amUyN3hRWC92ZVNDbDd5a1Jhdk1KbTFZT0YrK0ljSW0rMGc3UEhIYWNEZytWL29lWW9RL0J6cFhPNURiMlhrUEVFRHdIRDJySjZEUGRodlBqZSt5WC9RT0N6UXQ0RXZSNjRON2V0MFB5dHlEa3RBdmRBNDVPa1RjOURtcHVuQXdOK1M4UWc5SnpLa0dmSGdkdG1uajZta3dKM2w1NGQzb0RITjNyaXUyUjk5dHlVUFR0TWV3VWM0WXRyUlI1SFQzUFY3N2Z4SDlLUVo0Ry8zeTJ1SnhHWGI0QzdNYnQrSFlVWCtkOFNYa21taUUzb1BLUno5ekhsMXp5VHk4bm1jTHFvK2QrYW0vNzM4MFVxNm1YcjZuaHpqQXpVemhiZ0lVZlBTNyttWmliQmM1YjJRUnBPOUFuMDAycjZUVEs4WnVtNFEvUUtqQkh4V3hhSmVuRWMxdkJKM25yeW5ieEdNYStOMFdBOFViTFJrdy83WU5rcnZNUTNmL2lWUGtlTng2ZC84N1h6cmVBOUY3Z3M3Z2Y4d2ozaGxtR21ieVB0cnN6ZHlIVWV5dnlXc0c5dG80UXNBRGRBenhPWFpDVyt0ZURtcktLdXJ1S0U1N2R1N2t1L1FxYVRSaVpKNm5BYk9Qa3FzRndLemhpZmhwOWZPWitjcnRQbnhDQlc2N0Y4M3luazBYTjlnVytTNnpYRjNPaWJ3RzJYc0l1OTI5VXJtMkJsZnFtM2Q1VGhsck5yNnZ0cDUxenMvYXJpRlp0allQaDFSVStiWXg1S0dpUVA5Vmo5Ry9DMEo3cUN2UGdtZlM3c0duY2xIQ0RkcXg1dXFRM1FKQTlzd2tIOGxiVWg2QTAzN1BVOHNYNHlqV2xML1dET1I1dXcvZ1BUR0lSNXh2YTZ4SGtOb0svR09GUTE2L3JqK2RSMGIzU1ZPa3lTWk05Y2pqOHRmejY5d1NiYytwejZNWm5hM3lyNGpMNnRoc2tkMUVhUGZYYWZXanJCQzlJYjlFWmJtdU9BSDY4M09rUXVhSThZUHVDQnlZSDcvQzlvbms0LzR6aVdSZWNnWU1WQjQrYnR0UU96YzRpNk84YS9xRmx2OUhxaXB1ZlQvTjJ6VjFGeS9ud05XUytTL0NWN3lSRStIdmhXUk0zNVdNTTVZT0MvUER4OTNWYXhlVzJHbXorOC9zdDZVZWhuRnBJMUNnaytkQk5jL0srclp3eU9jVUhmYnQzMy96dnluZlA0VFhtZTZFbVlkRFpjZDBmbW5jMngxbGtqOThKdlNQT2JUM0hnU2pnL1BwYSthK2VZQlpIbjBieUI3cDJWMzhyZ25LZzVod3VzRTQ4L1hueTNuZUlXN1AvUXc2WjdqYiswdGxHTHh5K0FwN3JiQk81ZHBaOXVheldZMlFhOGNCbWU4aFY3OFpqaDY1aXVtSzkxVXB3NEx6VG13anhHODExN3dmYzF4aWRtdlljWW1mWkt6RTBldDlQUDZOTWV6Y21kak9rdVFTNXdmQjIyUHdKbmtlazRQVS8wK2JOSDM5T2pCUC9wdHJ6a2dNZEZOYjk1WWg0Nk5QYzRJSGRQL0pZdHVOdGl6cHdhVDdxdVY3STRPR2tlY3VPZVRqc0dmS2xwdkVqNndIODg3L2dvOXhxOVNHa1FWTERtSlU3eHE1dXBnZ2NXUFpCTjhkOVBIOFJ0NkpmNGtISzlzbUw5Sk1aNjJrUjM4RDM5c3hPYytqSVBGYkNNN2tnUmF4MTBDTmo3TEhGTGFYNmVZOHprN3RVa0NtaS9tVHZJNVRsMzVtaU4zRDE4S0k4NDMyczc4NEQrM3YzdDhBODM0QTBmNDNOSjFLMk0rYm95eHpMSVMrYTRaZGRycFFzc2V4azdURHAvbHZuSW52cVZZOVVyZU5veVIzbDFBcXRmK2J2TXVxckY5RmZySHBmN2liOFUwMVhGc1RmRU1ZeVBjUHZBV1J5WTdXMGxibUJuV1lwY29nUW0weXlzOE56cU1JcnY1d0dYYW10L1NUMnR5aDNxZHNMaFMxV3pTZkRVVHVZc2p2S2ZoOGw2VzZzbjhVK293L0hlUXNONU9PRWFpSVgrcCtoUlFPOUQxT0IyekZ2QjVma3lyL2xhclRyZTNHMzV1cEp4V1dQK2VETis3ajhpdjYzeUlwcm1XNytBZjB0ellSb2JvM25SLzhPdFFkNlhFcitOWGVNbjYyczRtM3hQL3R5cmZ2TzlxczQvNWdTZTM3RWVTMWlOYlppUUpkMlBhT3pvQStZKzUrQ0p2TEtTZDkvRUYwWWVWMURoVGpYY2s2L25DczlQMUlucU1LSkg5WXd3Y1dMVTFTZklWYmVST2QwNDhEdDNaYTNvNHJNeUhPRGp1cU1hMzNtVEl3ME9SLzMzNDJTblBTN1ZyMGY4NUpWMS80dHdHWXdQK3ZDZVBPRmFqdThSVjFIb0VtOGliNlFNVE9CejBkaWY3b1hRdDhKYWUvMDhZZjlmeGtid2Z0WkRIWSt1eWpzVTljRUYxL1NwOERjWmQxRmxNWUdWTGVEL3EvcEI3RytYZVp6WGNYcVB4cVhNbzMwSHQ3VVpSN1BDWVM3VkdSbmY3ejQrd2ZGOStEMDR2Ty9ob2haejRwanZHRmJQMzRzNTNwdnZzbWRhU2I3dmorZnNOdUowOXlwODlqYzZ3cWZHcXFxZkt2dmNSNXhWamxQS09haTdZeDN6UXR2K2lPTit1Zi83QytiUnNzb3BQc0dSclp5VEYvZVFZeDU1SW5LVHQrTmU1S3luT2VKUnpnMTBYc0xFT2UreDBFamZNK2ZpUGpGc0VQUWlWbUVyMTZFdmFYb0szcUZlZlBhSW94bUE5cGVoK0pQZExOUTZHZE1KdDlyOHZFODVONU0rcThwNk9VNGFKazZDUEl2Z1pIVHBmZWEvT1lRNmZPZUFKdnBQNU9uS3dFUVoxaFRRa2c0VFJ3dmNqa3IzSTNiZkJaNHExSXlOcVA4Si93YU93V0xZcks3ZUNqejdsVC8zRXJsdEVpWXNOaE5qZnk1bXFNM3h6bk9nK1hPTkJWZE5ZLy8rT0JQdnVmQVp6TDFwNEQ1eHkxRnE4czdEd0xUanlPeGQ2bDlKMTl4Rkh3cjFES1V4TDYvSDlYbGRXNDlLWG9yaUdRRVB4YTYvWXYxdHNxbjFVcUd4WTZMRzBiZFhtSE5vb2lxQlBCWmRKZzh1ejRIR2ZSVmJjMUxrV1Z3ckgzS0FMSEtuQlJlNW1IZXZXTnN2eEppZzB2ZnFhNktTbk9oR3VzMXNYVFYveDh3VENiQ05mVXRGTE5hcnZPZUJ5VGpqVWVJYzdTKzN2bjl5dU9iK242dWNWYkUybDJIR3JqbnM2Z2Zjc2hUQXpmZUVOOHpqckZZSEd6UzMyenU2VHdyTVRWaldPSjNBUGhXWDl0Z0Yxa1lxQmd4bjNUcVE1Ym8wOVFadHdsTzVoV2FWSEk5V25udGU2RDVjdU9ZbTF3Nm5lOVA5NjlXY1ZFaytpVlM5N0QyMWlpanByQ05YSldPb1g1NmZGMmQ1MjlQUjJuZkpwbHBmSFczREplRFRXQzhuTzRsVG5rME45QzNNZGhjNGxQR0sxVFlzNkxkaTAySG5LOE95bC92cjUzRDl0WFV3dWZueHdlL2hVdTU5ZGw0cXM3Q2xrMHI5ODh4MU9DNWg4WDJ1SytIUzRXZWVmb2pNVHNiajhlcS91MWFHdk5FMjhxeVh5amt2OURBT3I3UG5sdkx3eC8vM2YvN2ZQNVpCOHZ6SC8vNFIvb3pXL3pvRXo4dk56elQ1di9QWC8wZjhOdzdDUmJyYUJPdkYrdjltUVVMKytEOS9STUVtK09OLy94aE9sRTAzTVhhQms5Ti82UGF4QzF6bkxqS2ROTlNZZFYxd2lBL0RoR3lITFgvZlRSZ2RjZEFicVdITDNtTEhJcUhXVWNOa1JHelRTUUszemRyTHM5VUdlWFlNNFNXMCszVW0wVzh5NmJoOFNwaWpMVjdhTkZWZkkyK3dvY2ZwTUlHdGFSNjVaQTAwWmZqdDBqMzIvZDN3WlhBWXZ0dy81TnNRMkhBNUtUM0tzQXVwbkJyMjdUalVOb2ZoY2hWRHFMNTBOdlJhM1NWUVVtQllXWnB6L3dWZ1J1WFB6SVZjdWhoKy9XZmd0dWtyRFBMZm1mTGZNZWp2clBuelFEZyt2UHpaeldQZ2lTMUgzK0cray9udXJuSVBEQUxwN0NMVE9BU2lCZElmdmRMajdLbHlYL2ViUVg4RjZXSGszWXZQclhBU3FkZzBzdlBqUXU5WFAvaGFCNVpHR1ZvQllYMU9DUk1sSlFXV2VzREtUREUyOUF4b2xKNzFqY2szRktXbjRVVC9UNmgxV09uKzIrdHN5TVk3OWQwUnZQdDhPblA2NmFCbnZGVExpT2VPUG1VRzBpbVE2czIrRExydFEyZzZMOE9FaGRvbnJsdjk5ek9sdkJQM3kyVm4yanVhOGhXU0JmbGNHeC85dS9UOTB2a2ZlWTlwWHFaNWUrMlJTTk1iMzNlaWtzZzBGcjVueDhPRUhaTjB2QjBhbm5zanhYZlYzWWt4V3A1NERub05zUjJKKzlJZVhXTWRtbkVzSU9JY2Fob1gyNksrRFUwbkhUdTY1YnlNbnJqY1RTVVVyNGVLblYxZk05OWo5a2JNMWwySFVCKzNCaHg2WmJ3RW1hNkdMRlNqMjZlQ1cvVFlxcVJpVzA3M2dGYld3QlRyNFRFZDlOanhCaEpVWm04RzY0NlZvVjlBOXQ0a3luRTdTY2hvYzZzL2RqeXl0RkNzUjBFcEFaZ05QWDdDdWI1QTdoNk9wOUx2SExDbTBqQjJoVjE2cENLZ1J4WjBTN1RDQ2FOMVZsTGFpK21nSG9jbWNjOVREMlVocGJvKzdSWFhZYkFya2lKQmlTcjJDUnB1Q0lrakFiZmhGRkI0SHdRdmJRRXJoZkFaRnhUamsrSERsTVA1d0dyTTdLalk1TElFaVpNeDJPcG9pN1QyNmprQm1pR1RjSUw3K3NvaDExQTJPdEFVRmk5dEdoYkV1TXRUOWdtVFFULzF1OWcxMnZUWUR4aUVUc1ZMaS9oYVo0a1Q4cVcydk5CVHR6UU1DOXgyZ2crdjVaYlFNdkRHeFZtcWpiYllWVldjRU9WNTBnRWFiNWlRZVVUbnlQSnhpMEFXZUxjTk5iSWN1a2JtYXpFTnBWNml2cE9oU1NjT3pjV0dqMFVxTEdheE82WnAyd0czbk16WFRraHcxclF5Z0VKK29tVW1DKytjME8vbjltSDhOekl4M3BWNVFQZElubFpieGxTRmxoQy83Nm1ZTjJKdTBML3Q2Ti9QUTBUMEoyWkxrOXZkckhBQ0ZDMGxBSWcrS3pteE9lR2txSzl2QTZCTU0wbzJLMjJDemZDYzA0Unk2UjFHNlRuNW05OUVpOHFuWWJmSDlreDBNdjNUTFR5bm4xY0o3bzNpOEF3Vjg4bnRaSWpkKy9iN1hIK04rdll1UEx4dWgxcTBpcnJ0bjkvN2oybmdmdDM2V21lRFBTY05QTHNOODJoSlEyZExwZUZrbUhVVzBOYnVkZzZCRzI1OHozb0pJT1VjS1pGbmthRm03SUtKU3VlYkJyYXFOQmJMMmh2VUhjSGVIMllxeERsdllUODE2YWhabkQwbjlwckxrZ0w5SWg2cktjTjEyYjZxVCtsWk1LWGhkMWEya000aDdUdzloM1BqN1ZoTGxORlk2K1I4V2FVUjVKbkI0M2RSVjFoaUFXVUV3bjgwS1dUcTZka2FhdE9aNDdaZmtXdXNJek51NTN0L1Y5ZzI4SE5HeU44ejJZSnQ1RDNtOXRZMnB3dlJ2ZGpYMW10bW9jenZJWmY5MjI4QjdxQ2RwM1Q0Yk0zU1BZaWVwVzBHMStra3BYTnpYVUJ0ZU52Y3ZRTnFKVFk3S1FMclhJc3dtdExSMmRYVU9zdmtNZUtMZEJsZHpCWGRiOW01dEVHa1FTdGF6STBaTWp2bnkzR1g2VktiUVkrUHcvM1psc3RFeENIbnJ3RXA2c041aXRWbWRlSDYzd0xUZVFsMlovOU96KzBMZHNmS2JOb2lxWC8rK3owV3E5UzByQysxeGdWdFhuWWQ5UVNsTW9kaFFQejUxdFo5bDVjbmNPSkFxUU9vRWw1OFlUeVpkTXpBc0FpVFU1dXlOY1hlUWZyR2hvajlleTZYNmJ2N3RYaWU4M1BtQ0ZMKzdmN2h3eTJyNU40RFVFZ2N0MzN3UFhSZVV1YnRPdEt4dWQ5R3FwT0dtcUdCbll6cEtNSWlWSXdqUGFPeGFielE4elR5ckF3a1NWZzdnOEUvenJlS1hzcm5LTVR4R3NpWDdJWnozY3Z0L2VZZ1FVNXpHbDZlcDdua2ZqM29qK0lvZWUvZXd0Znh0Nlo3eTMwaERkQWp2ZEljRmZFL3hLTEZYcy90d3dzcDFZZno3U0N4VDdkSnBMRXpEYlB5SHQyL1dyNlFhZW5iY2FBNUtVaXlKSENlbE4vTFdibU5Db1hoY0wvNTd2WTJpS2ovL3Q1WEZqVWx1QXZsYUgyT1hMUU5FOGNKelNqelhadklyM3QrLzQ2elF5MHJSdXc4WitPV2p3Vi9UMTFPRFN1ZXVVcjFPUStaNHJJN3hXOEVMczNKblJpZEs5dEx0VEwwRjk5ekRtZHBMVy9uenpmNC9JUkw1TGdqa0ZGRG9xVkp6MjVlLzJFMmlsQzJUWHpQV2ZOMjNFVEVwK2ZtL1dVNUQyVTJGYkhTK2JNRjhuZlVkOWJvUEtRZ2Y4L256emQ3RzJudFpaZ1lpd3ZYcVRrbnBlWWVqV21Ud0xNMjU5dC9iM1Blc2RaSlVVSXlETkI0VHV1YmxPc0hFRit2OE5JaEE5Tklva0pTaWRXR0p2b1ltMGFLMzcwSDBiM1NtUHZlcU1HYUtiNVRsUTNOSlpjZ0h2Y1R1RThGWjZMMklMY3ZQQ2NHOFZvMGZ0dkh2dVlzUEhXOUd6NlJlT2lpNlBrUWQ4N0I1bVJLK3NodEwwQXVVUjRXWWVERWZzQ2FkU2k5cDN5ZlJhWkRZMnZ5RmdaaHFSamtOME1tejNoK2Ixamg1VWhoNXd0QXlHT29kU1poUVdOd0ZaQnhLTVh1TWU1SDhUUEUzaGZpU0xrOVpCbDRpRGpldmZUY3RUV2kwZjJTNWJUSDh6YW5VSWw1MmdWcFVjMVpDRGhGMkxMamNHbWZseVdvakNYSURnRDlsK1VaekdLTDdVZnZldTRWSnZyNmtpWHAyM2xQMGluTXlXbisza1VPNkxlY0xFeWNOT0p6djNSR3JLQm14TWVuem81VzdMOVc2MUhBWHJtc05HdUYrNncycDlINEZHZDZoalY2SHFHY0h2Vyt2V0MvaWhKNSthMG5acHYrRTdrZ1pWSStDMmZoMGtreHE4TXNJZy8yenZLNm9mSFRGaVFyenErTEpIRDNwQ1NSMGhLMFhTNFR0d3dUaDd6dmVUdFo0RWFyQnJuZGp4eWFiWklOUUdlT3BMZEtzUUtuRkFNRWFZdm1MSTVpNXo2TmlWbU4vRHhWQUdyR2VmdFVqR3VreFZ2STFhZWt4OXB5Rm8ySitmbDlIcTVjc2NvaXQ5dFBBVkp0NkNSTVJnUXZ4dzJrMnlyZksrTE8vdWlWdFgzem1KYXRKMkg1QkZLR3prdkFKSmtXbHlBdFJ6RXYvTWJqMC8zdWJPd2lLZStKWGVNdWNGVWE1OEQxemp6ekpuRGJLK3c1bS9PMG16eStnRG94MHB6c3pCaHJnY2Q2a0EzR1Yzem5SRHlieC9iNU9jYnI1akhicTlBS2VyRG41ZkRlek12YWVMWUV3d3JjdG5LV0xtU3FLNXlRVGVRcTV5V204djJkcEpIcExKRjNTdUpBUDNBWkcva3g0N0l5TEthSnhId3JuVzE3UW5OWUxyY1UwMzJJVVJjTGlaWGlqSzZITndUZWVCWnBCanZia3M1WldleFFraTRONTZOcnhhSFdtQ3JYeStNMUFXMWl0UGtGV0czUU0xM1VuTHB0K095dmx2RCtMU1dkSktCRHcwa3BGajVIWDZpbFlGeVc1QjFPOUpqWEdoOGF3NDNlMHUwMDM5MnYwREZlNGp5a1c4UnBLOUcvQ0poVXVZcVRQUkVTRjNrZGxYME9jQWpETHE4ak1ucjMwN1BiUGdsVk9ySklpdk82cW5zM2M3TUlybVZsdTVtbE1Ma1krRzkxMU1iSjQ5SjdDOHZtOTd1b2ZTN3hPNnorTGVxREk0WW5ZZFowTDRGcHBFZzdEY0U4ZDk4L25wUVoxdmFMNmRHL1czTy9DdlZtZStzSzdLQVlQSHlMVGZ1SjB4amdmczdCeXVtMUhxcFdiZUs1QVZKZS9iZjd6bytKWG50dEdyZEgvVk43eTRuOGxzZXhqbWtjQXJWcXA4UDdCMXRFNCtGV2hXSko5MW80cTRINk50RVYzeHY5Zkx2WFNNaTI4dmRGNDZRYjlWTHk2M0ZxUWwvQWZsbC9taXhZWHd1MWovSVhpRjlackFqOUpyci9rOElpR1Byd2MrUkdNWjdmemNibDg2YnY3QUN5ek05dFBCRlN4a1FaOUtNc29PdjFmUHpNeGhsNlZYZnZxZDhxQUtYck42aHRnRFNSdW91NmVocTU2aHo2bzJ4TTRIM1NjNUpiRnN3bVlPM1lmcUZ4SkQyMzhscUhDYkRaQy9WMFk0V2hKeTBYYjV5MVg1ZUxKVVNjSkQ4R2ZQNlhKYml4cHU1NEQ2MVVwODBsSDhWY1VMRFcrVG1jNitZbDZhWnlYREprc3FRVmVEaXNWYk5hdDgxcjVlNzQzWExJTUxkZmJpTjV6ZmE1dGpPWmpodks1cGJYcExDY2lOVEFHNzFDSE1PdVc4NmJGMlZaY2tFM3VZMk1JTS8zcDlEZnZMVnNWWmZYdHg5eGk5dWRGclRKWE5xNW9IS3cybHlZNmE4KzlFMDZnRVVwYWlpaXB4dkhvbi9sSnc3ZGsvSTVoWUJHMzM0QmFXaHZmSzdmQUhYdG1udlA1N3FmT0FuYjE5ajdvUGRWSTcwaFA0ZVdSR2xzUWRXejJnd1BsYS9SQTdOQ3lwK3ZVb05BZmJvUFBxN3pkMTBqb2Vocm5VMElQWkZSS1k2d0NlbzdaUW5GeS9MWTFaeFVrdVorYVM4VDkyYWtpTkYzU2NOYzRSdDlEaWIxTTYzUU9PaFp4M0NvM0s2M2NwYnhkODR3cERWVWhmYTJWRWQ1d1MyUTlkOGcxNERhSWxnRmFHMXlLNms1WHpQVVVKczJuVHZzL25xak9NcnI0TkhyODRTT1FYN3ZMWVlMTTM0aTkrNEdNdWlRYjVEd29qVUd5S1cvQkthemlOdzlxWkZjcmV1ajVQMTQzSXBTM3J1cXYwZldBN3pKdWk1dzNBMG9WYXhPREZqTG5FSUdsQU8ramt0NWNxbGVuZGNtNitUNElzQ2RHSWRCWDlmOHJGT3RVOUs5MW93eTVEMXVjZEtoZTlJdFpGK2EwTkYrcGRRS2VlN2JCRmZ3MnRMN2lGSCs3aEdkZEl4Ykk0WG1CMVBWZUJ5WUZWNUFmdGJWVWUxS2VmYy8rUjNBbVJxNFVkcHcvRTN4dldQYW9lKzJ0L1NzRCtlc053WFN5RG5sc3JNTk1obUpjckVIM2toQzFZeUo3KzZWb0wrNGRXdzFLREJ2YkE5SG52Mkt2TUViK2VTeXRkdWdIeEhBMjVwT2pQczIzZmRaYm5hRXcvQVRaK203ZDJsdU45dW44eGlrUmRLQjJWa3pHWlFTcmszWUNjd2J5TUFMdXg3VHlDS1RwQ2k3MVppVHhZMnNhSTduVWNPemxxUTBuOEhtUGk3VmtQSThKMXlPYzVuRmdlRllkcWsrWFpiOXE1TUF4blA2RHNsTFRqRVRPUndiWDhWM040VG02RS9hZmtIbmgvZzd4TmtlSWplMXhEWDNCQzN0SDVIWE5DZkt2MWZZTFd0RmpwbjNrYndSamZFTGVydDVHVk5ZL0Y2SG5uV1FNd1IwL25iTHRxQjZobHg3RldhZEY5OGR2ZGJJSi8rOWJXOHY5a3JQdmh1UVVEOUZmUzc2ZTh4YU9XSTB2VjE0QWIvYVdGSVo1SWRRamEzYnlWNFMreDZuNUllQVNTRkozcE1UUGFDeVJWZnhIWkZIM2toS1c4U1h6c0plV2x2ODFQaFpXSC9HdFUyRzVjcHp2OHEra2E5OUxxdUFXK3hNRUhZSGRiRUM0QWQ1cmxKNXQ2WDc1L3lBRzFsb0F4NjczdTVMdGcvWG9EL0pzZlNRbStCazFEU2ZmQUpNR2N3UmJ1dTVQTUxkOVZuTVIzTytvZzd2YUdCSDd0WlpBd2l1QmRqYnNueXNaVzF4RXFhRDNwdnp0OEJXMU9XWEh6YU93TVg2SWxrVGdQeDk2TUYzYnBKdjBiLzc3dDcwWGJJR3FudFRLYnZqNzdNOTQ0QlluWmYzaUdIZlk1TCtwbkdnWjFPWWtCaVhjREkxNnl0aDF4K25mOWs0SlU0V3VHaDExUmlWdjh2RzUyVHN5TWNHSktHNHhDUWJwL3RhQyswampnZUJQTGNhUTEzY2oybE9zZkc5OFJkV1Q1eHVRR3BsL0F0dENVOUk0UlJjUUlpUkp6bE9ZVjZTSURBQlA2S1VyU1h6L3RLNGR0eHl6SVNvbXlNdVFTQnM3b2EveWtyUlBPSVF2L2s3V1p5M1lid3d6MlhrL29yOXNIRy9BK29neTFFTGVqNk14N0F1NFUyU3dMTU9aNlZLYW5FRGwvb3NmTDY0Z0xHTEFUL3I2UXliV2RUakNzNVQ0dXh3YTdTaTYrVDVRbXdTU2t2VnkvUkVta3FjMXZjd1A2bzNJbW5obk42d1pqSXY5emdhUDI5dG5uOC95N0grckVjRGNUalB4Wk9CMlVrNVRxL29rK1ExUXVpVHJKblZGdkEwR2RlZDUwOHdkdHhHSDdsMEh5L0ZlS0NKTUNMRHVXNlZKYTBtMDFMT2F1N2ptcHB1QlJ0YTVSOFlDdWZVM2ZSZFBIczJ1Y0l1dnZ2TU1MRkZmcTZSTDN4Y21ReE1RdFpzL2tFdlJNV2VmaGptNzM1YVB3WTM2S2xVenplU1JqVjRva2J4VzVQZXlta0p0QmduOW9wSmxWWHlMVzVoVEE1Q0xyWE1nK0xuRlpQZHFiWEdBT3h3VWFQU0dNY2R1MDVjeEF0Z0MzdEx1YTNMWEpWNlBtV1p1OUlLK29zS0RwL2xWb3lUVkdmQkl0RnJrZUtxTk9Hc05PMjV5SEpZR25BK3I5a0h6dkNxWmZnaHZhTCtCSFU1M1IyMzhuVmY3bEhuWjNMT1BhcTNDcnBwRDBhNkZ0WFlLcWRCSCtCRzl2M0lpeFhrdGcvbnNIdC9iVStteWplcWxTUDg1MGpXeWZWb1RxNGxpSWxXU1BESWk3cGhDWC84cGo0T0dDS1puS2VFejVDTkgrcHJkTjM3b2kvU2ZMKy9JRVA3RCtqWjVIZ25VUTlrSEE2Nmx3d2w4ZElYT1MyeXZadUdlOWt4YjZYNVBQNFZQUng0N2pUWGhqam1SSmRqaExuK0E5TzVOeGQvMXlIT2p4TDZldzFpSDZrOFRxNlhjNXBqNVNSUnI2TkczUnpQMEJLMTVSTEdWQTAxd09vWDlvUDhMSlhZajdkSWNMck5lSXZOY2NWYWdsbk1QbTU5elhnSnpPbC96VG1LVGFKZEVhcytCdEFIUENIalcrM1ZNb3NKR3J2M2RZSzZONDJ6TTdDM3VDeG5la2JhMHlMWTdZRFd3dHNlRmMwelJlMDlqcGtORHN0MStYZHEzM21va2RUWHBqYzlaOEtqZnM0MXoxenBKMDNPNWVoNURXbGJQbnZyMXhmbkdNNXYxeE5xR01NWGZLNjYybFNqbmtZenZDR04yZk0rVC9OMTliRTlJbVlWUXdibWFJMjEwVSsrUmxzaFBRZXk5L1g3UDdyV0FIWDVwOWUvV2dLZDlTVjZLS1o1MkZYUzd3WTlCNHkxblJncmJEcUxNY2NjaTdncmJObkVkeG11bE9HY29XYkcrMVc3K3IybjZJbEk5WTZ1Nm9FMFBOZmtlMGhuK3lFcmxCQVk3endPRmpaMnhYN0Z0VWZBRmhvd0gvUnNvbU10WWFXWjE1ZTRQZDRLOHZVcWx1ZTNHRWU1L2UyMlBhWDY4Uk9jcHZ5YS9BeGdlVWhKRXZ0bSs3MUVieW5YMUQzRkZ5elZrMWJva3N4NS8zSXY5WGVST1pmaHhGN1NOeW5Yc2lNUDdHcExNVUhsYzBvcExnZWUwd1dzeEVYdHFDdHNRZ3IrcnVNQWYvR29IM1pjaTQ5cExCa2QxZUxPNTUreXZDQ214K2g3STVYR011UDZmT2ZEOXdZbWdVNnVqRGtzTFhBNXR2ODlmT2ltKzVrM0lvaHpVNXFmbzg0QnVYYmVoOEhKYUIyNWhVNUo0TFlYeUlzSjJKNHU2ZGtLZlNzK1A1anViYTMxS2IzSGxyV2k3OHQzWThJNVJrdW0wd2o5TVlFZmxzWmdmM2ljSk93T0pIaENwekVibGUrWDlTcFd6MGxwVCtpUFNMaEV6TDZ3ejYwU0pqc0oydzkvOXB3WVpHQnVVdHlLRHJYV2cwMjVRYVU1Q1BycGJrVEM4K3Y5SXQrOHdwZDJqVU5FUDljemxFdm5UYjRPeDVmT2xOTGN2Y0JydmFqcDJxakcrNTdhcnI3QXJTaUYvY29aRVYvcnBPZzhYdUpvYmo5bTc5RURRWjZWNGRiZ3l6czB5OGh6WDcrb1cvRDJUSFR1UWhQaWltcGZwMGQ2Wlp1UFVvNzA1andzYVpYL3ZXMDc2UGprOWt1WHRHRWw4Mms1RG5LaFRTRDl6bktML2Z4dmZtR3BWT2hsOWtjS2d2b28yS3NBL3FIRXp6K2ZKNWk1emJyZzdhZnZtSk5NTCt5cHNjN3VtT3VNRmZWa3JtZGMwUkFvOEJjRWU3cnlQS25ISExBWUQ2M0NKYzJmUUlzOTlUV3lQbHNibHFrSjkvVzE3emJROFRIM01hK1ZzN3B2VmNONWdUWG53TG5pQWxmWTVuendMVTcyM0ZMUHFkTmFxK2tCU2ZQQ2EzanlOVnpLNHZubjNNL2dKR2Urc0dvSGplZERBTnIxaTh0MVFta2NWNzEyOE5WOXh3WjRycE5ZdDRJblAwTjBEelpKaWxyT0t0UmlrbHNac3JwWUhIVVo5NXZISlBGbDNHdlZXbXQ0OCtlVzU4WmYzeFA4KytPNzNzZVZ2NnF2SW9meitndTQ4N2xIRS9OdUtOZG9Gc2kxMWREY3IzeU5hK2pWejllR3VVWFQyamJjYTRIYmVycG1QTitCKzdxWEdVdDJEdHlFVzM5Rm4wWWEvL1VMdVBZU0d2dFg0Y0NhY08vRnRSMVBsOEozTmNXRHlYUHhyOW8zcEhCaHY1NmJMM1NxY2o3aUxrb2V0eFhNYVYvZmhpMTdTV09vb2RiZVF0eGYveHpTZmUzR1oyTWp2YnJiOWJjYmNmZlB2Y3N5MWl3N2VxY0NnK2VNN0tlajM2Sm5oTXg3Zkt0bkkyR2ZLc1hsdjJiT044V04zWUxiWDlSNWtFdVd0ZjJORytQSHBNYXcwbXVTajAra01FeE5jR1RYY2dLNjk3TkpnUWNUWEN3MkxtODB2YU50bUd6V1dETVc5SE9NRzVUckVsUjAzU3BZZmMxSVMvR2hpcGRNdXdtMHJZOHdTSG5NeVhFak12ZC9MWjdzaWpOOGhiN2RITnZUU0J2Z1RINWdIZXRVbE9xek1CNmx1TlNweHVZc0xncE40MFV1SnYxRitMTG00N2hHTGxLZVdvNXl6VjcrNFRpem0yb0gvSFAzZWluYzJhL1NGcmh1ajVER245MWNhMEFtRHhMNStrYzh0OURPNndHRzY1cDliSEowalZxZkg2aHhDcjJlbWN6KzlSRjR0SVo0V0NsTjgzZmcwaHIxdXZJK01jM3hVcjlHQis0RDhHa3lPVVd4bHJYOTF0ZlcvRDFGR2RiYXkxdWNOVTE3aVUzN3I2Q0pJV0hiZnkwbTRBb095REhlN0pyM1BqM0d2WlcxT1F0ZkY1THd1aUxIWWtuaXI2N0NyVjJMOTJ1K2hodmgxMDVpRlJBSkU1SUVib0gzT3gxRE02eGZhQm9IRm4vMHBIRi81WDFaMUJQbzc3eng0Zmh0NW1YaE4zL0ZmUHhZUEp2STkwcGFNK0pjampRSCtsSEkwOWU0UmVveDdVMXhQRks0TnFhRkQ3SHF4ZmVwekFLM1JrT3pMNjBWY2htSFFQT3psa1g4MmpyN2lYNlArTjVSYllYN0lIRk1mcG0vNGR3eGYvSDJOc3IreWRwYk9ZNmdZWit4OEVvL3hVM2xmVE5ZSjJVL3lDTGZjZEphM0JEeldGOHdUanV2VnhjOWNxR3QvQktZUmhaMVdmK1d4K1FaQW16V2dHdTkvN1BmbjlCVGNhU3d1NmZxeUFJN2E1ZjJ2THdYbFd2TTVQb1dVdnJuaFcvMkVWYmdUUzRWNUdzdXI1M1Y3SG55NTBEZ3RzZHdudzIxelNiaWU1Tkwrd1Z3KytuNHRNS0VLSkhwcE9XNVdzdnZPdkpOTGZnM29DRitDTnpjQysvWWovV2ZyTUVLY2QxRXFsWjVxdlppSEtKZVVVYzhrL09seUl0SUNPTXVkQ25GMld2VWFlRnk3VXJRdDF3ZitaYnl1a0QrK3dYdkZYd2Y3RGJFcjcxS24rMUdHcGR0Z2x5N3FXN3dkK1E2aTlLWjJDcm10Ym9DWFpBa1RBZUdrMkxUT1JSZWdXSXQ3eDdrTVBzaVpvVFludVphdVVlenI4VXhUaUxtYWVlMjI1RVp3Mi8rZytjM2VNWFNlUCs1dWQ3aUMyN1JPSE54aE1jb05CV1BZL0ZCMzk1aW11UFcxci9sdU92TnNEK2pMWGJWR0NlMlRFL3NuOWdYdkZVZHVZTGxLbXZRVnJXM1NqR1FGSTRCT01vU09iQ3Nka1R6dkxjcEgvazJHaEpNWTVQbUVsSC84Ym9hbFR2S0VPUE9sWFU5TmdIZ2E5ckxnWkZmditKTGs1L3hjcGlkRExtR2hPYktQL1lkL1F3OGZVZmpVdC9kcThpNzdsMEZHb0g2dkpNWTZ3aHdPNVYzdHZNOSs1WGpyZ0hQRm9uUHNaaEFhajg2clF1cEg5Z2NzVmNvUVFROGJjMTllOGo4U0VYT1NVTFRvVGtSNTdSSllRdGZjSi9PSXlmN0w4VmJxS0htWktIS3VGOVgxaHVkbzJ1VWEyWnNIbmdqcUQwem5TVUwrTXlpVnkxVDMrR2Fvd2ZmUXpTZktieC8zRGJYY1BWUFlXOTVQMGFHRC8wcjY1TnNUVnh6amwyNTdoaEhkaWZYUno1YWQrVmFBQjFyb1N2ekRXdnFocjdQTU5QanNLK3ZueUYrZHpiQ0s2MUozWTdqd2Y0TDkyYjVlbDFlSjJoYVh6Snl6L3JqZVVPZUJWNDdxL29aUSsrdFZHdXEyVU55dlg3bTFjWDh5MnZxRG4vdldsSGYya2JOUGFvbXVPVW9GVTVJMGxFamszTkMzTHNpOTJWeHppckhKZVM1U0ozV3I1N2hsazdDcGIyUzRCUEd2allpSDR0OU4xN292T044NVZaZ2ZwMWgxMmdEcDY2YTc5UDNsajVQOUVQZ1JpbHl4eHZnVTlCelkzNy9HbFU5czFkRGNXN2xIdU01am42Q3RUM3dTSEZyQUhrdzRJYm51Z1Y3SXgxVHFYMndzd25BTDVMdWQwVmRrTDUzbXI4ei9NNENPQjhvNldUMStqRU5zYjBhV2VMRVdVd2srckREQ1gvbW5RejJWbGY5WkYrTDkyak9wUml0QTlkSnI4d0JKT2RTL2h2TUM1cGpnT2paRTdnamZsNUZoNEhaYWVHNS9vSk5RdkNTeG93NVhtaUY2RHN3aWZJOEFlNlFGcmcyQ2VkMzRNa2VRSTI3OHhPNWJjQWErS0RsU0pSQjMwbDViWVdncnZBb0xIeFZwZUtYNUN1ZnkrRFIvY1YzcCtuQVlCeEVyRzJJMENwOFRneGl0UjVudnJaZjBldlQ5WTg4Qkp4bGZHT2NLWGFOdXljYUw3ZnMxKy96KzJ6MDVNdkV0WnZBYlQ4aXQ3Mk16Tmw1TC9SM3hzSk5mTFgvVWd4c2k1NEQrblU0WmY1ZGVpWmpseWdsUFFmRzB6YWpEQXZ0OG1STXo0bzE5OXlWNDFaVU1YSnI1Qm9aNDJGOWhiTTYxS1pzTGh0c1R4dk9kWDFnb2hWT2pQV2crMHJmZ2VKekRoZGVMcVRlTS9KaTVjWjUxTWIzNHRKOEc2Z2pLVHlSdXNLTFBjRkpwQVRmWG1lUDR3K0pGK205V2Z4WlprM3dQNzg0eDl0Z3pTWlgxYzNjem9MSEsxYW9kZGErWnhNRW1JUEJ6Si9vcjR5YjFrbHlmUVh0YnVZbnptc2cyYmNYKzExSXo3dTV1c0p6ZG01UHRUam1PQythMzhlRFBvMmxaek1lR3hIZ1N5enRHSGRoditmWU1RazhrWlRHTXB5cHhmUEs4V3RlNlptRTdtOTlyblpXeUJ4OUF3d3g5RmMrOG56dFdIYXY4bHV6cU85a2dBZXY5aG1YWWFiL0NFMG5uVXpIczdIV1NYSGl2RUJzMVJxcHlCdWtneDc0WkxNOFlzSXh0T3d6em5TeCtBSjhZZE5RZ3U3SmE4Tzg0cldkV0dZZU9ZNWxzVjdJalA1ZTZuczI0RTU5VHkvcnJ5L0ZIQTIxMFN1UzQ1UisvRjVGNTNiZkptRkNjN1c3VjFmcmJaNkppdjJKK3VXeHE3U0g4L1hHbTd4K2VYajZ1bldWM3NaTmVwdm5sL3ZOOTBuN3p6OFg5eitIaDlkL1dTOEsvY3ppUXpESHBoby85M2plUGI5dmdzSDd4VFZPMEJLYkJqUTNjNlBYYS9hN1A3dUt6SHNlKzk3bzRKZ3hQWitYUVJmOFBBNkFtL1NzTnRRem1COHV6ZGxoSFVCdVY1MkxJc2Q3Q1V3SDFocmpGVlZqVjNvbTh4eHRCbDRaNW83bTl5OEIwODZCZkFwcGpnSm50TlM1eU9OV3oyNXpEQzNzd1IrQU93Wi9vRWpyWk9pNm5HQmMrdjRNbSt3WmthbXU2RnBCUmY0SEh2MFI2Q3NZaDdBVmJjTkVRdStiWTB0TGVVditQZ1NPQUNXZE5UWTdMYnBYK1V0ckc3VjRYTllmclpCMlIvTlRvVWtyTTJmaU1OUDdnVGVXeHl4TDZhckN2Q2ZJc3c0Zk9kK1JDMk85b1RtdlgrejNOSmM1M3J0M1dMTVBROFlqb3JIbkt1ZHVzYnlIZmthZjloYTVybE9GdDFGY2grM1RabWNSWml3L2U1N284MmVQcnZGSGFRNVNFVmV3R05yWGpKUytjOThsbTBIZjNnNU1pL0M2QTh5bkc1OEhKM1F6SEpyTEhaQzdKejdVNGZRdEt1YmVxZkZsT2h2eXNVaVplNVZLalZHVFB2UVJienVzeFFQVllkOUsxNW5vQytTaU9ITDNrQXU5blZ0MzByOXpsTnRxanp1NWNXUDdscTNRdlBEN1hIK0dzNWlldFk3eTZtWnFQUFJlZDhNbkVqMlFUZkhmVDErbHp0M3JjZ3oranN6TzRzazA1c2pkeTlXK0MrOG50djRTWXoyOTVqMWZtYitmcjBYclc5VGJ4Mzdpck1GLzcyZ2Q1Qm9xNWZrMXVXdHlyMTdnMmErNEJYZ09CWGlMNWk3bjFlSEo4UnByTnFlT3huRDJLRlV6YWFJOStmN3Z2TWtaUFJSajV2c2p5YWxtTlVnWWY4MVlRcXdJK0pqeU85bFY1aVRUMkxPMmtUbVRHNCsrcFdJNDQrSTR6R0k2RDVJaDZmeFoxdFQzMUsrclFYLy9kZENOWDMzdjhUWFVuRFdhdCtuNTh1aTdGc0g5eDVYMHV1djZDZGZFTzNtZHdiZTcyV04zMGJBdTlaajlybldwc08vTWFhdzVwVG5XbGZGWDVGcnJ3QjJOZVc4eFJhQXoyZDVXNGg5MmRxZklKWnl6YlcvbC9EMTQzbVBHd0plRE9JdCt6MVZTMElyTWU0bUk5L2ZQNTNKalI3ZWsrTWg1VGZXM3FLTld6cG1IYmljY3ZuVHdlS0lHSXUveld1MzdoMHlOVHVaOGp2S2ZoOGw2K3lNYi8xZlhYM2xOOUNwT0krc1RsZmdub3JjRGU1bW92ZTdBYjZMUTlySzNnZWFrTWxxa2c2NmUwZDhROGVhUWFmUUxML2NZZW1EZVlJWVRoMENPSTZkdjgxazcvYlcxVStoSFR0dzIyd2V2MGFReTZIN1p0akFSKzEyUjc0UnNmNTdSZUFpM1FoR2o4TDIyVjY2THlyeHZFaVZPeW5EUmVkK1Y3cC9IZS9uR2R6ZUU3N2Y1V2ZFNzFzS0c2aTc5b1c3MG9iTVM4VGJmLzlUS1hqa2tuZjhaZDZGT3Ruckl2djdMdXYrdm5yT1F5MDVNSjBhbWsxMkZNL0pHSkZ6RXhJZitxQjdqL21nN01FZHh1TFJXS05ld2dQMkxuc05NbjQvMUJhUnFJY0Q3cS9SdEJZWnZGT05FOEk2TUJmZCtVZEJFQll6WmNLNS9LL3E2L0xOeS9Icmd2c3JFKzNSTlJxYVQwWEh3NWpGMiszRTBkTXB6Y0xIeHZQVisrTTNQL3ZUMkU5QVZNS2NiR0xQNVluRlR2QmlySlY3VXhDM2k5YzVDeWd2N2tzZnkrZk5aODkwOTZNQkplUGh0Qm1hdThmcWxPRmRWTlJUOG5CTGVIdVdhb1BEL1pieUlGSzRoWERwcnVqWWV5cmxFSXE2em1GbHpmOFpqZm9GM21mMTRVbWFXeXU3THloYncvNVh2TDluZkh1clB2c1NhTTQzQmgvNklZTk5QZVV3aWsxTWNqUlBVcjF1NFpTMUFkNFJyWFFzOE5OWnNNdWlSQTliMmNXUTZpenJkaDhqZFE4ekh4a1BkSW5QS25sc3BybUZsK3RjL3UvZHhZQnFIL1A1TGRkU0hDZnU3eUpsS05WbjU1OHJmNmU0NEx4SGFaMUMvTE9hNjRBT3plNTU0b3kwMkRhWFd5MG5rbFB3NVlEMU03anMvSnZmTDBqV1dMS2ZzdlphZjJYZEhMOGdiOGVmVksvbG05ZXlzMzhQLzdPOW0xZkYwU0xoOFhGMmVTOVY4RzJ0azRTdWpHSnQ3NEpJVUhxTEdJVlR0MXpEcHFFaWJGZnhqanFWaXp5emZ1eFJyaHo4cm0yUGZsTTZnRzVYNnZTRTgwMkJTeWNPM2dXdS9qRFZqalptV0JCdTcrdDVRWld5cmZaVEZxb1pEWFdoTno0L2lzbXpIY0JQNW1iWExzUmw4anlud1FNVThrL1JmK25YekVPSzlCVW41K29ENlIzMXVVOTYzNkpsc0RlalppYndCcTU5VTlrV1IxeXplek5NaVB6NzNIbVQwOTVVYTdTVVp2Q3VjL1lmeldnTW4rVnh4cU9YNkFrYTR0S0IzSE9ablRTZjFOWkhuMlhHb3JUazJuR3RrZE85bUR1QzVkcGQxdC92L1AzdnYzcHcyc3ZVTGZ4VVY4MVk5NzZuSFRwQXdUbkRWVkIxRGpJRFlKQVpiRXRxWjJxVkxBekt0eTViRVJVek5kei9WcTF0Q0FpR0V3VWttZS9ZZk8yTWt0VnJkcTlmNnJUdWhYMWJyTTY2djBWcFNIL2VtbmdQWU5DQjNwU1BOMWFLZTFhVnFjeWZ4MGNlc1IxeWZZeE5ydXFtZEh0Y2dUK2E4RC91WDlRMk01TjdDY0FhNHVBNWJYdTFvOWx5bXJsSjZyMUs5bmpMN3RTeFJHd0xHakZSbHdCdDJIZklpNDlpbmJvZjJQOUpyY1N6bm9GajNQc0luUjJWSnMzcW9Kc1N1THdUazVKTEk1WFN2UmwyQStqM1puQ2M1dCtiVWdWaVNKSmMyb0RhT05qa3ZNMTNHY2U5RWlvK29mL1VBVmo3Q0gwejNqQ2R6UHpKZVdoekpPREFWNkJYMG90Y1NQeTFPajVuS1JVNzFEcURuOUZEUGJzQWZkNnVwVVJ2RVBDT2JIN2lwazMzWVByTlZEK3BoM2YxOGxqcEZvdW9kaXF2TnFhOEplU0FGOVNSWW5jaE5YeVRxRDZYMW1ReTdzZEFmRDlmLzNLMzdGZE9xNUJsV090ZGU5YWdPMEtiMVdPSjZGTVc5Z2t2bGVoelZ3NmkwUG41NlRBcmtMTjFKa1dFM2luWHcwdnBnRTNLZG9jZFJaNENQclUzeEJQbk9aa1RqMnEreXRFRnJJV1Q4MEpyWUZ0UWhxeTB2OXQyUlhIY09ZaCtvWlVUelAzN2x2VFhFZG1TS3EvcXowQllPOGZsZkpjZCtKUGNDOWJWNTluYmIwb2wrc2tOelNaKzZtaVkyMXVxd3VSN0pLalk3TTFxYi8vWlFIVjRpKzZDUCtpWTJuL0trUjJuV1QvTGZHQzFIdXRCSStaU0FSeVh2aTNIckwwMjMwTlA4ZUp6MkhEKzNENmNsdFFQNUtScXlQclJFRDdKSzV1Sm1hanNlcnN0U3ZsNHoxRFdlSHF6N21aUFRHai9IZElySGtkS3I2aDM4UkhOUWFaMlBQVFZsU3NYb0c3VW1Ia1Yxb3VNdlRGNmFHNVNYTUpwdUx3MlI2R09QQkxQK3lqVThCSnFQM245aXVQYkkzRVoxcW5ja2JQQkpEYXM5OUxtcG43R1JVVmR6WTFNSDVIQWZEYXRwRVI1aUh1ampVSlkyeThSMnNON2s1ZlUrZXY5T3pjSzQ5OVRJbHB6UjN2a2ZWMHV3REk5TGVza1g5RjdPOFpkVjlSclVLbWl5SE1pYUprcnpyWHdXNktzeFV2bytPeVAwWGJFTW9EMHBJSC83V1pCZWRLRStLK2pkNStvMVk2SVRQVDNwRDdlSjRRVWNWNEJWVXpWS1o2QkhLZ1UxK2tycCs2dy80OTR6dmI4UFpHRmYyQ3orcC9lSTdiVVdKWG4xbjE4bjgvYlBSMUwyOW5tRFBqemRUcjl1MUFaWWovdS9ramxHVnhOSndGV3QwRDlCenZNejNYTzc3UkFlck5NNm5PdjdWdExuVTlDRkZRLzlaVG8wUDZPNGYrWGZ0NThzeEUwZDMwdjJ5MGptY2FvKzNaeituZWpUajlMczRadzkvNnQ2YlREVlg5MURkckF3eFhZUTl6cFZsZW1MM3BGbUd6MDlxU3ZCZkltTnVkNlpnUzVMNDdwTDFQNVVEdGZnZnJ2K3BvU3VVNzFHMStYNzU1ZXFQMzFFNzZpeS9icDFXWm9hTlNrQ1hsM1VseHRpQjUrTGVyWm1hS1BvbmVrK3hBWDlBMHY1T2t0aDcxTXdUc2VjVXR1anVaZmVEK0sza3ZhQnQvMldJcnY5WHI5QTJPMzBsMnBHSDlrekR1dFBySDV5YVo4QXhoc1QvdjYwL2J0a0diYTAxbXRTTk1yMFVHK3VUYkZkTlpXSDYyNG5iTFFtdi85ZStldml6NHFqMmFoeVV6RjhNM2kvMXBBVCtuUDduZVgrTy83djRGMmsyYmh5VVRHMVVLdmNWTzZIMWJCbHQ1ZWF0Q2w4VEVDNUprdFhwa2pBT2w3b3pzTmNXMC9YOXpaZTNOZEdxNVlkZXJyOWVOMjk2L05rNHJyVXc0YlE0QTI3andlaVpHdHluUVpqVDd4UVZRWlRLSUFKVEx0SkF4bTJuZXNFdERxRFNCZFdnYXAwUTFXUTV2YzJLSUNXS2VOQUZhV0l2anMxeDg1b2VmL1NYZCsvM0g2T0d5ZCtzWnJYSTBoeTZmRzY4akJIZGh1VGNVMjVPdGZrajU5QkVZRjNOaDNEYnZER0ozZXlmVTg4MW1adTdGdmIzaFNjUm83RW10cFF4V2dvNERuWlREa1poMzhndjdON2xucEhpa2J5OHJyYjJUd2ZBelFDZXRXYUZJeVVidVk2ZWRZUStnc2cxSFRpQUJpbE5zVlYyUnhqcGtQV1pEV1NWMHROdkZ1eDk2OUhCQnpMZDV0REp6YVdxbHh2UHQ5aCtZR0habW5oS0NOUWQwSE81dHRTRFJHSVlxRU1RT0RmVzgzbXBwbFJaaThuZXMyY1F4SElUd0Zyc0EzQzZ2TzJVanlTQnluQUpBVXFOSW1VQ05pSnFMSW9SVm5uVWpHSUdTbE5yNmk0YmRsbVJZOVNzNWVNWTBIaWhxZHZ3RjJ5RjJTT0xObHlHZ09MdU9ndE9jQmtiK09FdUxnSVNxd1E1UXJpTm10azdqeE1ER0c2TU9YVmpLNHQrUTBTN2w1MHdaeHJpa2VVUWJiUDBBQm53ZVlHVG0yREZsV0JBTnlSdkdRRms1NXBRSE9lc0tDR2pVaVZnV2xOVExrT2hqRlZxSHNJak9kTUVjME5MbTcyNDBMdnF2M3h1aXRPcTJhbnVmNWlmVnlvQXE3ZTI4R1ZFZFU5UFdxODZBSWZtb1JQZEdhTGtkQ1lRMEY1UnlMSzdmcGVHR0RUbG9MN1d0OVRJMzVxMkgyWENJOVJiY0FiOXZPQzdPMjlUTmRDZDJpdy83M056N3ExRFI4eTlqUDJmQURIenZrT0RaUk5NcjZENStORTRQZ2Q4WHBuNklBNlRHR1BoZ09wL3d4S0dKdjNwZ2trcFEyNEJ0ZkJLWlFMVXA5WmdsbWN1S2JKZFpzVnNpWktrbTNZalRBdWhLVGJnNlV1NEhtc0dNWE9jRWp3czNuYWZEcHV1QWdHekh5anpLUFFudE1DekQzYzdVaExsVHI3Yys4ZHlsZmsvbENWVjU5Rys0RG5IVStkbjNMZDF0ZnVST3NNcWtibjRmbythamlhOHJpUlB3SVlPSGpkeGxVMEpIUlVKMkRCTXFFUTJzTkNoYVlleTRVaFlPZGVia2NqWWVxWm92UmlkZ2ovYUV3TmNSWUN2VUZoUFNyYmRQbnhCVUNGOGhCcWhDZm5CUDBVS3luTkxUbDNqQUdrdVRaRTZXVVhOQlh4WWY2SlBKTlNhSlpiVGJhV0VIeEJBUHdRRWprSk9Fa1hXOEtvMDF3WVFuNXdsU2wrWkU3WGVrNXp4aExLSSt4QnZmcGNHMFNxM0E3SmVwVTNpbXprNEVDQjgvMWtnbnpnNFR6bHlaOWVqU2hKNU41SFNHRFZDaEljU3p2NmlUSUZRTFM5UE5LZzJ0S0ZScFhReVVpNTNjeFhiTS9VVGlvb1FiNGlpbDNDbHcvTiswZ0gyZ3ZabjJkQmVqSHNBNFZrZCtmL0tmMXNpc1pZQWRQSHVGRjlsbitJZlZxTXk0YkVGWHpZVU5COTZ6VTRYQXhrOTl2N0VCaEdBMXQ0M1I0RVVCaUxmbitTdE1rS05rQlRUY091VC9VekZaNDN4Y1pTay91UGhpM1ptakk1MGtBOFdCZ2lmbm51OUxCcTQ2dlV2bFZWdVQ0bFo4TklyalhzVFJJL2ZlNlFNWURnK3BFaUJVd21UTHBPdjJyS1BYeHZkYzlRakx4a2NjQmRwWTdLVktVbnFFTWlFOEk1d1p2MzBCUm5OVFBXV1dWcXU1Q3hVUnRRdmFFc2I3cmJQSlBtdlZsZXl3cVBzZUllMUdBVlpQUU1YV3k4ak9RVlhOK3ZESnV1U3M2SHpDL056cjdtK21Wb0sxVU1iSi9oYlBjY2FJa2U5Wnd1cE5CZjZMYnFxVFVwVXZmd1lWcFk3R3FpS2YyMUtaL09oK054emhSWXdBcTM5SjRvWG40K010Z0VyNDJhaEExTTlhWk0wQmtydEpKdUVtZks5Wm5PZ3B6Z3VaZmdVT0JTMWV6Y3hnNE5WakQvUEx3RmdqT1BiWXl3S1lxVWZNdDlLMjVxd2ZoQml4WXlTdkh4dnlrL3dPRklOdkZ6UndyMDlxRkMzM25OUC9pcEtraVBwcndLWXRrWko5MFpaTXhXY3gzTFQ1cjh1OC9nZkRqNTZNZzEzTy9jRk92WWhLYTZRZW52VEdIUUw2b3lxT20xbnIrWEYyN0czL2V0SlIwUnlibnRFcDc1S0srOGtkTHZQUmM3OTh1ZGpaSUcxTjFrY3dncUJSMzlYcEhtbWxCZm1NSlZxTm9ZNitKZy9jV2l6dGxjWjZIWWpzeTdobDBlRTVNOUhIeFZyWlRUaSttVmdDV1Y1cExaeStLQWlia21mMXpBZTFyOFFuMDUwTXdoay9ET25KQ3MrY2o5NVBWT1VWUGNYOFFoQjc4OFBFZkxtUGV4QXN6OFZCTVNXMHRjZEdzaVNiMkhkQUZmVlpRaWpRWXJnSzViWUdBbTQyemtNaFJEZVk1MXpWTnBsSjN2d1pmUm9VYUxSeHE2aTRzaTdBYkxNSHRCWk5yUG9TblhmZDF1MUhTTGorMXExeXpnTmc4ckNJWjQ5UnBlSUQvZnBacytOeU85TmlYWU1rbmdNSVdwTnhJbXJOQk5NNENDQkVRMnB1eWV6TWE3TEFoeUlmcmtpOWFpZXdpSjhjb2cwL1RvVUpINzB2cWZzT0tOMmdBYnMzNXYwTzRkRzlEN0taN0hZeFhmUFR1WlFxNHNDV3lBb2RDVnpXemhpVU8rUktFbFZrUUVDZ3dESnF0VFc1MzRjUTVGc0ZraVhWd283cm5UVzZDOUdQSkhCOWZBK2JvNnVyRU4vU2JXMUtieG90VWUrQy9XeDRVbU50Ym1KMitwMThBZUVuVTcvY1ZJQ05kOWVYSjlIeldBYnI0NHpZWGhQQjVvQUVvTEx0TUNLLzFJbFFkZ2F4d2xSVURpd241WGZ6OFpkUEI5WitJcE5PR0F6enRuZWNFd2NHL1V0RlI1dGRCdE0yM0wzc0lWckhnYzJQNGFnUzRteGJYaVF1TDdrbTF5Z2xzT1k4MXpySHMrTDI5U3JDby9adGV2QTBGZUxGa3k4enMvY2xJMjd0UzZHclhCMU94STVOMGZ4bzl1eGhsb3U0NFZ1cjdsVE41ckdQbmh0Zyt3R3pVZmlkeFVsWUdyS2hDOEhsQjVWM2Rva2hjVXpYMVNaWUw3R3k5RzFBQWVDa0ZBQXIvUWJVem1DMDI0ZFBtUkJjejNlTjN1TFhRaFhOOVBQT3B2WTNqNmZwajIxOFhmUnQrVDRyTmhQQSttajVJNVdyb29aZVM3cWt5WHhnc1U4YjNxaXIxNnR6V2wvcnRhY3pvU25nTm0xdytZajh6cnRxYlhJMWthRXprd3NsZFlWOEkxRko0R2UvSmRvMnVENzhLNjcvUTlYWlRtSTBHYWZSMzJiSEx1MVdHdjhaa211SzB5YzdBYjBSZnJsczhrRW9pcytOUGFuYUJhSDBPelhtVlEvd0lCWGIwNVdkdHg1bjVxVDk5WHZNaW9TYUV1dHlQMFJIMldyQUZJbEFRWkU1a3I5QUpWcms1UUxaajA0dmRIZFYrRFlHRytjVjhMUDNSYmc0QVZBNW96RE5RWWIvSG1uTVlLdkU3M2FwS3NHMnR5eUlLTXdXOHdFdHA4VW13NWFabzNKVEt0cW1hYWhGVW5JM21GRFlmNVZaL3JpNmRhRXh0Mm05Q1JRblNLalA5R2xLNk1UdmNhZkZPdHBvV0d0MjY2Z05MbjRhMUwxa1FSQUtkTlRiRVJLWkM4Uk9TcjRVR2k1NmRiVmlpL0J6Nll6d1IzU0FrZEx3d015VDB6c2krWkJGYnlmUy91cEMrbkN3ZzI0elc4N25aUzlQUGtUc2k2bVNKK0djbXJScHBHYUxIRndaVDVISzYzZlFDbXpJY2pwVWZvSTlNY1VFL1dwWnMwZWVtS0s1cjg2WVFmWWhtZjJ1ODAvVS9HU2hXS3VoQ2F1TGVhamJFU2Z1alM1a0dIOS8wdTFSQ0FCVDRiVWROWFpXbEp6emNrbXdWZHNjZkhqVnZCSjlUcDRaSFFtSThFYUpnOU1XbkM0V1EwaE9MYzBHUVZjRHN0aXBZSnlMc2ZOcWVFbjV2TXAvNXNZMGZyRE5aUFl2c0ZmRE9uMGtXdDU2bkN0R3J3aldBazkzM1k3K0h0LzNZLzNYN2VzazlmZHo5bGVZMGVGNmF6bWg4TUFleW5udG1aWFJOOG9Da0RieVMwZzllZWFlb2oyTXh6cTZIaTVIbldhejVHVFhLZE5ReUR2ZkIwcS9rQlJiZXplRzczZGthWEs3SEhiVnNsR0VETTdESHNaZHljL2Q2NlhSaTJORlU3K0RwZDFDVkZtdzdCOUxwZzBNU0grTHFNMXhEanNEUHYvZnY5U1AxT0ltdTJudDRUakRyTmlNVjRqSmwvYWt3RGZxVVBMUEMzMFozRmlaTzlCajMzZHpuN2VyZjhYcnc2UHNkYlBKbmFrRHQ4Z3dacDUvQmxSc1BzbmswUzd1MGhYazE0VXgzbXpKSWZsNGE0cXRPL04wbkF6NDQwQjkxckUyZ2NCeFFWekZWbGlZTURhTXA1djE5V04ySE0yUUNyQk1kc0ZYR0laVFk5bTVUbWxCcE5aRVRzMzYvRDNwMHFteEZOZVBuVjlqSi9YWElUaDRsT0svQkxYYWlEZnpOcGZFeGpadXF4TGpLMEc5YjMzOStraWRaNllEZWlKN0dSejUrcHJLWHp3STBsa1dPcUV0Si9uNnJXTUduNlEzaEYwVjQvL00zMkdwS05hV0xoWGJKV3dNOXBVZWJwVkJlcEwxZ1RHL3gyd0d5T2pjeWx5VjJyZ09xbE1INnFLR0Yvb1N0UXBCdXJMYUlIZFNkcXpNUDM3K1ZRbFUyUDJ2R2tOZkQ4Mjd3OVhHN3JkcncrbklJT3dMQVViYXJlYnRpcU1ualJSR210MUdnZ000SmtmQ2t3UC9ILzI3VVpqWFpXc09jRVU4dnJPMTZYcW5tRlE0aGNudmVIdC85NTFmdGFCTS8zcHlOaENqd2s5ejBNM3owOGxaVDFtMERYMStLN0VHS2tPZ09YN25zN1VDMUlDb2liMGlmZnc1S0liU0lMYzJKT0NwcXlQeWJ4RzJ5TWNDVGp1U20yUFowMm00Q0M2Q3hoQ05ibjNtcCtVUlZqWXNheGJnN2crVlNNRDVVcjJSaWZiUndQeVFmVkp5ajAxMy9XaFViZmxQdHVIdThuWjQzcGE1WmVJM2gwTnZrczR2bW8xc09FLzdNOVprMzVlMk9hdk5UamRhYy9Oc1ZHZFNTdjlJZDFNMVNHTTFxQTZMWVVYL0IwVzEyOGxpZDA3VHRvUG0wNGp4Q1VyOHJTRE5ZYTR1WHFnR3QxRVllYVF2VDVMRzhZMlExZXR4OEpIcmNPN2FPVVNqU0VwaUhpYWtyNHR5WTJha2xUZWFVWDZiWHV2SHNYeDExbXNSdmR0dzIyS3o3L3NNYUVwbnRHdFljMXdvZHY5L0x4WkU4MHUyRVpmS00ySXZ5SDRJdFBWMVNtMTNwWXR3Zll3QTN3RDZsS2I2MEkvQlRkL3RCemwrd1J6RHYyelNrU051VmRHL3dlWEpWTzdKOFN2ZWplYXZaMEc1cnVydFhoYlhpdnNHKzMrT1RiTTRYZmhVWjhEaU95dDdvc0VYNVFqNXNqRmV6VGt5N3dlR1EzWnVoWnBUcE1ycXdsZkpMcVFxQXY1WitybVdGajIydzNYdlJhTDFMbFByVkI4dzJhbk5BTzFnOGliMzRlemlaZnJkdFZ5Yk4xc3N5TmJXT3N3U2V6VzJUUEVmMm1abU04Wkhxb1NPU1dXaTNESHgvbGVwd3d0V1U3YkVSeGtWSk5rTEFCdG94TmszbGFyUEpxTXVqMFBOVVpmSXJYakp4OUduY1dOM1Yrakl0MlVIOXp0R2tZcVJIZUlMZm5JOW5FaHZPd240ZEtLZDFaNllNZWRJQi9acjZGNkx4RUoxT0gyZCtWR3VHZEEwK1hwVEdOSGE2L0VEbXNDTFJ3UTdMM25URHozRmZseW1LeTVHUGNiUFZlU2Z6ajFsZ0tWbjA1b1pYbC9Vc3VSdjl1dGpGcUM5dml2VFMrZUtHTEs3TDNoSGEyOWg5d0ZNUTU2M2JmMHhQKzJsc2ZvcWxuUVVyOE9va3RDWnFhclJacVJPUGNLRTJ3ZFU3UlJKby9iL2gzZ1MwRWVKWFVNNnFyUmRhWGtPakc0VWladUNuYThIU25YeDNKOVJkMU9KdDhCbDk4dURKbGlTYzhRRldhVmEwVEFxYjlPdXd4UGFIWFlIdkpQOXorUERpcC8zUzdqV2syY2lkdWNKRzFPMzArVkJoNXM5OEoxbHJyWXFPMmFiWXRSZEI0RVFyMU5SWmRVY1ZtMUV6NGVwRis5SHlINGV6bTgraURXQnI4VnlONU5kN0VZaWU0NTBOczZ5ZG5zeis4bW5jZFhuOTRvbGhveDljRHhSbXZsbnN3ZE5GN2NzZGt0dTdWZzFqT0htb0s3VWkzOFZ5dFplN1B6d05LcjRmTVR3MW5kdDBWYVZ5NFNYUWw2NWJ2MFFSYTJsZ2xGYWNPZWs0cmJwSjZsMnE2UXMvZEVlZVlqSjNZczFMRmZ6QVVUb3FiZTBOUllVeXVSYUR2M2VHN3dyTnJTNDZtUUR3eC9lWXEwWU9XZVdmWTIrQUo1cXNRR3hIUmF3aXVVZ1c4TmpzOWRuNVNOR0ZMYTFOZVZhbXZBdWlmOEdZbXg0a2U5VnhxdnlEKy90Vjd4WXBqZExibVNlTldTdXN4T2JhTHVBakZvdHZwNDAxRFhkV081WENLTnpDc0JVVlA0ajByMEZtZ3FDTnZVUHVhVjhCWEp5T0hZS2xzY3dqcVF5RzhGYzRUK1BNMHVZOFZnWTNiYnJpcTNBNU1jVnBIRklNdGRLdjl2OTFaZmZISUNySElzbFFkMzhYemFCQWVPalBsWjJzOHBBVmJUK0xEWjdCTkcySmpiWXBtcENvUGk1TnRYN1RCdXFYS1lCZUdnbHJnSTFCdUQvSnJVNzVpdmkvd3ZYb2o0VG54ZTBLanhOckFJZWRncjU5cm1KYkgvU2trUVZ0TjVmRjV1ZE1VYXdSTjlYb3Ztb2loV0lscTQwRFBLZWdETWErc0NFQ0JQR2pSd21ITnI0UW5xWjJzYi9pd0R6UHhYVUtoaDgrdEdlRXZsRGNBbjhNdnF0Umd4Y21hWXpLK1VnT3N0emJGZG1pMEcyc3E2d1pyeWd0R2s4L1c3YnIvY3J2OFRyS2NubGRHN3pSR3R0UitIZlp2MFBoVXVDZU9pUnUzbXE0SlJWRHd0Zm84NEdPZVMybHdOVFczaS9UczB0b3orQy9FOXRxRTc2QkZjMVZIQ3JvaU82YzAxbUNoaTFBNHZLcUo3Ymh3QitUaXFSMHBVRUVHckJabTdXR2U4YUhHZTVZVWxHdVdwTitEZnBPWXpvcjhKMlY1V1d5djNkQVZzeVVXK01CWFpmMmtKK09DbllKOG8zUGFiTzNkOVR2QWt4TFpsOFN4NU5BdDljZW1NTVhMU0pIVzZ2QUs3UHlFaHVKQ0pyUkpJclduZFR0SjNqTlpOL0MxcDN5cXlSb1lOZWxsSkxBbUc3VXVpNDBLUFNoTTB5cE5PMmZuVWJHdkxqNy9pakFnK2dmY0J6WnhwVW40R0MxZUU0SHU4V041VTdLWFB6VmZvbjRoVWFxbXp3SE5IVjNOV1A3bk5DbU1CUGtKQTE0SDNMUUs5SnE1dnMrajN3MS8yMGUvaDdGVUcySlQxaHJrWk9LN0VZMk5ueDFCVDBtY3pnN3QxREpqajFXeERYSDdhb3RocFhKMkJvSTNxNXJjbitxZDgvQWZ3NWFXZXEzdm1XSWpRbFJIS1VNZnM3eTF5ZGRQR21GR1h0QThiY0FxU2JIYzRkWGsyWmFXSTZxWGdLOUlWWm9MUTRENHJEck4zU0RZZWlPTFlwNFpyNjhSM1liM01xR1Z2bCtrMzVyS1lDRXB0QkJVSENkd3dFNjF4UzhhdkFuRnltQ3Y5K3M4UXBzM3hjYllaTzlLMmFrV3BqSWdad0FUUGZpWjJuSm1GRk92bVB3YmZCelMzUGZJcElXS3dWNmx0YXRlVHN6SDI4bXFWZzhhZ1pqUTFJVGMvNUNzZS94ZFhYSGdVWi9kNDRhUGYzSzNaVm55emNBekR2a0xzem9VZVhiR0dwdUREWXFkZTE0VmNiWGI2YnR4WTU2WUY4UzVQdWFtL3NIR2R0V0pkWm45Y2lXbUQrWVBHcXFLNnFuS2EvU3JKVFFZTm9UR1BJbnBxYkhHNk8wR2J3QWVsOGEwd1ZSL2JOaVNvTWxTclFpbmFOL0ZYMFF3SWN1Tlo0Vy8yRjdzeFFhMG9GM2JNOEVYVHZXVitIdStiRC9ueEh0QStFbjNlS3dDWnhEV2JyYmorOC9TQ0pPSDBwTEdMVHp2eDFpZ28vZXdhV05zeHJseDRMKzYrcnduSnRYVWdxbnVhcjc1N2lWd25VMVlLZ0xUV2ErcUtZTkFIWGJKTVNJczYzcGpLdTFTMDdnamVXb3J1UjRtcGdEYVM4b3l4YlpqUk4zcmJqdXc0SE53bFQzSHlwOXNTdDlZWDZ6YjlaY2hmVTZWQng1UjgzVHgyWXBEZW1tZDdWNmt5bXFrS24yMysrSk91aThQeTgxY29DWWV1ZjlEMXdZM0t4blQwdTFHN2Y1SmRidldrdHl6Z09jSSs0aDZEVFptVlpWNUNITUdrK2FMTzBHeDZkQUcxd0laVTA5SXVSTlk5R2pBZDVOak5rMUtTSkIzMkhScjREMjRHUkdXUVk2dHFUeFk5MlJOT25pNTkxbW56VU5xTUhuV3lUNDdIbTVNVmlqak11dFJFcURmbFRyQzNXeVl2UU9oNTdBbVVIZlFtVm5aMnVWYjh5SHJFUFVnUkR0dlB2QXRNcDdCTld2d0FVb3dLUDJGcWZSZVZLV2FtUy9aMC9pZHNEL3A3MlRycGRUaThpYlRuREN6R09iRzN6YUQ5eHUyWkEvbFI3YlBLWFhDcVdhLzNjYnprYkRpVlZGcTZ1SnlpNmFTN3c5TmVWWFZ5TjdRME8rdE1kcUJ6bXFCMG0rKytrL1gydnBHVzdJSkpOREltZmkwWVFzeEcxUEl2NTM0REpCalRvNHduQThXaXAxS1U3WHAyajZrMXpHOWh3Uml0OUo3bkRtdnpWRnQ0SmsyZ2F5MFIxZHlUdDU2cjIwejB1VEJvMTU3WUhzOUlmTmRrakVRbWR1bjI2RGI2dFhJV1AwV09TOXduYytPUWQxNGowSmpydHJZWWZOTDlXNG1leFJZVU1hRzhwKzFSbUJMcTB2R0RqVVorTWx5UENUamcxa3ZvdjNzeVZxSDVqaTdwbFBETnNHbFJzNDVpb0RIOUJoZmE5SXpEZTREdHU1U1dCakNQSVE1Qktwc1l0MGVpS3d1SXp4THgyTGhTTTVqUW9kaktVMnZ2UVdGRWZVMSsrNklxQThqUWZxNjlmdkxTRjY5eFB5VjFvS3ZMOHk3T2s5b1hGR3FaQjR2dXJCYUdEUG9Md056WUNxUkZkTmtzaFo1dEdlOWp2WkExRG9QYWY1aVpXaG15UFp2d3d1WG1UUUk0SVd4Yk9uT2tBQm12N2dXV3lON3ZudU9ZZVBaczlpSTErVXFvUzNnTjVUMlRMSk9ueDdKbW9EczZDdVpNV2c2elIxTHMyZjBwVzVLTHpCYWx1WWEyMHREbUM0TTV4SE9CdlMzSU92VmdUV0hXdVprVHFwQ2FVckp2cXM2VW5xT3FneGd2bkl0eVBDeFIwby9BTS9vV1FUWFVab25ybjhwR290ZVJXT1NiaWU5Um40b25YMzVoZWtzQ1FsVzZrWVMzdDFaUGVwaWV4NnJudU5VU0szUzZqVitKZHJzdDE1Rm03SW1RMTh6T3Rla0ZuaUNpOWs3MHJUR2NHdjZIWjNlUXBlbHFpWktQSkhkM1ZhUDE5amU5VHBoUm42UGh6R1daV2VnMXZQVWRuTVJ5MGtFZU9RdStnVmxNTUh0YzZXbWVyVGZJSmdjUFJwV3BPSlJiYkF3ck1ueWw2TEoxK0hCT3dnN2F6V3pZV2ZScmZ2d01uQS9EMzhvTmx6MXJWK0toKzZZMUZRYXZqWWVDWTNJZ0xDalRBaUIvaUFQek05TXA5RkZ5VkhsK216QWFrRFRkWVgzeENGRjhCdVVVMUY0TTMzdTlWcVQ3U3RkRThPV1pxYmN4MDlidjQrRWRqQ2llNkFUL2N1b0RiN290Y0VYVTE0RlhjdzN5RHhHUWlQUWF6MWFsZ3UramVrK0RqUEZ4WHBNcS9raHRWNVVsbjRhWmRad1F6djlLamwzNlRtYklxN3FqSWFmYldtdVFsZ1lEY21FY25saUg2dVFpdkpUMEdyMDBQcTFhZFZnZTZBSWxHZWJjajBKNzVmWDdSbUVmVk03QjFZRmFhN2VzUnJoRkVQQnZEV2FWaktIMzBDWGxocEtabTBiUzhhcjJmZjNzTnFSWHRUbnJkL3QvbFFYKy9SN29sNHdVdnJWSjd0UmZYS2tRRy8xVENwYitndGRiRVMwWkJMd090cnZZOWhqYnFsbUlodFRkaE9MeWRKYWhoWTNPSkc2eUFRSlVqTzZXVDNJTThVVnBhOVpFdnB0b1dHVHB0VU1meFk5K3ptUjhROVAzWVErdjNUZWdENEJRN0NTMUF4ekUzazBFa0pQdHcyMmx4dDVwMVBlRmhCOFRlZXdDcDdBUFlHcmRPN2Q1Vmg1SzVxbklkck1yclR0N2lyVXJWQ05wVTRwZktQcjhHWUorcnJhUjEvUTYycDRVSWVlZ0dtZG1xU2hiejB0dTN2MVEzVWVSazkxaGtjbVhjY0FPZjVnSlZqeTZtZkJrbWtiSHRvdTkwUDR6b3lkdDltZHRkUExNWVU1YzFNbWhaUk44b24vWDZYVm5hWHRrRXFyRzhUcHNXTzh0QktkaWFZMEpLNnlnU2c1aHQyZU1iZlpKaVdQWDFwajVrclpzalZPQ3ZEczluMTIrbnBzVjkvOTFsME1uRjY3alN1bWFXWnBMK1A2b25LOElBWHlhZGJ1RDFnNG1DcEtWUWpWamJvbE1NVnNENmFnNFZhcTB2TUlqeWpBRmtub1BTdUxNRkU3WUwrRDhJN1BuZHQ2Zi9oamJRa3BiTEY2aU43bVhGSFp6WHU2UmRhMENWaVBwWGg1WkMrQmovSjhJN3VPN1VnVnBHckdWdDNhM3FlTkRUek5mN2V2ZzN2YWdybTRtdEt2Nm9JWmpXUitiQ2pTRkhpYitPdyt0SzdxaEsra1hOZ0J1Q0pyQTJ5MFpwUFBFTjc2ek55UlpDOGg5STd0WlgwVDBzSTNMRlB1KzZveTBIdnR4aGpTTTZRRzlFTTFDSjRGZC9RczV5emtZWnZlQjBUZnRlWHlhMjdDWDlwbHNQSGQ4alRNRWFjYWt6TWxMWCt3WFovUzV0dlM3TUxvUEp5T2g5Tzh2N05kRG5USDNyQjlQUjlESEUrUHJNZHdHS2xLbjljN2p3MmxGWWVORDR5dXd4ZlE2ZTVaeXRVVm5mQUR6R3M3VENFVmJxT1VzY3MrM1ozRWI1ODJLV1ZUbzlNTU5EbnBjN2pXQkx3MFJHbjJZKzFodHdtR2VYaTVleE9zck5lYVorZTNPNWdseTFQWHBseU4wOUFBMXlhcGZYd2oyWWRFbjRzR1k2WFdneEFPMXFxQzZFN0Z0Z2c3NlJ1NTVlUGRubHYzNE54R1NuT3BkM0FtQlliMnFCd2t0cEdpODdBUEE1bHluWVYwU3JOdFgvQ1diZkZUdm0weGRaNEZWcXFOekExSzc1eTRmazZUNk5TUUZwK1JPNTJzN2pKbzVlcnI2UlFpVmpadHNJYlFQRWVhbnpTdm1iY1lPUThUTWs1WGJEc2p3bXVkWTNsRzkyd1k3U2VTYTlIRDhMOUxybVhUTmpmeUxmTTdia1EwRkpxSHRQTWsvVS9hbDg1YU43bzIxWi9HU1NzYlBpN2R1bFphdlVZaDNaYkZhRUs2RFZKdkI2c1ZuYmxINitDWlc2dktvRXAwT0VWWVFZbTkwM2lCNlpuaWRHRXFFRW9LZGplSVFkcm1XWVY2NjBPaDNwcm1aeVgzajZWdWJWTGNNcys5RUQyWHBhdzZLOVpiOXlFMDR0TGJSR2VWZ3BuQ04yRGRGQUY2QVVhbTNRNlk3YkNVSGh1blBHeGhtQ0plZm5lUWw5ZFlpZ0RmcUJrMnJxcEsveVE1czBtQlNucmVXMms5dVlSOWFMWFAvdzM5TzVVK05teTh6UXRMK0hYQUhrblQrSDhhakRWTE1OYVgxczluSnlyamMyUzZLS3pyNStHdHE4bjFGeG9lRzJNRldoSkJFZm9MdytrUjJReSt3ZE40UlBpQnRrYWlOc2REdHBjemxrcXd5dER2UGg5NVNmcmQ2eXUvaDdLQ0JDdXQ4SStsNGNrUG9XSHd3ZFVndlNCa1k2ek51QlFqRzBQZitEem13SmZrcFVWcFgvVjBjZlhWSVBjckF6YjNadU5rKzJuNU13TDdsZ29aSjNzNk5tMjgwT093L2FpWTVnMUhDcWlkdlpEbnQwckVCckQrN2JGY2V5andYL1ZpZVphVW9jaGc0TXcrWjhPOGFienZibm9IMFg5MHNlM3BWbk1vUGEvYTIrSGVzWHdyeHRYUHArRnFLRi94L0lOOUJxTmZTaFlVbHZTUWxuSHBGcVByVkl2b2JWTktvNXcvYWRXM1R1SzNuM1pLbmYwcytHQnR2QVZObkVmSE9zYXZ5TXBCcE1vQlVWc0hsQzhiakZWYnFvNkVLVTZWZkNyQ3lnVzJhRlpxcjFQYUY3bnFSMmVoblplUjNIZC9zSi83YXVQbmZxaHQ0akFtWjdQZGpXZ1ArSFByNStWak1CbTlqSVEyT2Fkak5wOGltbGhyaW9kZkp5L1Q5aTZhK3F3SWc0VXAxQU5kQUw4a2UvOXArcElxTm1xNnZWclEwckxOcGFwMEo3RnQvSGhiMCtRa21mZ1lsNWhRSG40ZXVmZzJQUEJ0Zk9ubFl6VGpjcUdVYjBnTjFsWll4WVVZME1iekpGVWYrRTN2TmJhYm5maW03WE9sS3FwM0ZqME5VZ1g3Tk5YMVNCdkFsK0ZKZkhrWWwxYzBoVWFrQ1Q5VHJzOGp2K0hOTlA2WTVrWk5zOWlBdHUvNHBBdDFXNVBqZUtFQlZ1MDJyM2NHOFhtQjFzTnNiMTFvTS9NRGZDdjd5MnoyZUtOV0tMTXRVK25YVDlCbjlwYi9MT0s1ck9SbUNtZSt4aCtTZlg5TVowcU4wRTRmRzdWKzhWbDIwdmU5eXUrUmpVMnNBZmJHaHRNZjYzTDdxdWo3V1ZuWVk4OWs5TkE2ejVtTVM1NkNqWVd0R3kxVjBxditSRDZPYXYvdjQrTW9nNkhTTnZ2dGMzTUs3djZQTG9CTjREU010Y3MveGtadFFPVFMrbFRmNHVhY1FjeFZCQ25tcnpqek95V2k4K2RQOTlHUjVpZXVhNkRKdkdlMlV2SGVVSUlocE84SEhlZElmUGh5V3Z6Q285VHNRZWxpcGMyckNzUXhXR2lZeExIOUxIRmlmQ3JtNXVwODhyV0hEZVVjc1F0aEdabEt5MDhrNVp1MmFTMHBON0haaTVOMVovYXVXbW5kT1hvNHplN1NmTDZiWGROU1E5SjhWSnY5RlBHR1g5NmNqbjRpLzdZOTlZemFZS0hXZWxOZGFxeE11VDAzUlJ5b3c4bnkvbVhHMzBOcEtrYUw0Z3JmdDVxUlhwT3F0Q3hiTVQwcXRUNzRUOVZPZnp4eXBCZE5rS29GL0x1MER4VFZRam9INWNSWXJwZUg4L0JDMXE0aThkZjgySHhHSVpYcnNINExHOUI1NHJlTzRZRngrNHdDbXR2YWcxTjlpN0c5Y2t3d28xUW1mclZiUFRGbjVuSDQ1Tkt5WFNKK0dkSFd0Vk96bGRBWE51SnlQYzVQSTJlRmM4WUFaZk5tQm5nazRCRGFtMzZIM082ZGtzWXM1cVF3em9HVlVLYXRLb3l5ZE1LZmcwNm83L29SMmwycmNqdjhpWFNtdDZHSjcyaGozcFI2a3dSVnJoTTVWalZzYWFvWDI1a1hoaWpOWDZNRHhiNWhWVzZ2ZGVIS0kvK2RWeEtkeFN1TWt6M25HNkJ2cU8yVGNCOGRnK29WYkE3MXhqakpFeXdidjk4VlRxUnJoNVVrd3lPNTc2YmJ6YkR5a25GcHc1K0c5MzNaMEhuVWIvMU11U2dIWld1cUpPcXRXNktFNnA2eXFaQWpQV2JsQWRkRS95Z29vYm84a0VNSTc5NlN0NS9CTHVWVVAxZisrdU92aTRyaE9tTnJVcm41czZKNUZ2a0hyVUpmdS9VblFlWG1YNVhMU3g4RkxsNmczOUZLc3oyTWZ1ZUZEKytxNzZyditCdWhWdjBvVkdBTUxkU3dDNFBNUFZNTFVkY0prYi9RY09XbUlnU1Z2eTYyQjlVd2RwZVgySFU5WFRObWx6NmFXRUhvUjZuQnI2cjFxM3JsajR1S1pXc1RWTG1wYkYxNkg3b3VEdDZ2TlhSam9nWENseCtxdWlaY2Z6QVJmLzN4L3daVFRhaGYzNlIvK3lqVU5hTldyWDBROU5vSDdlcURvU0h6WS9WS3FQRzFEMWNmeG5vRElYNWNyWnI2TlRMcTlZOW1YYS96bFl1S0ZRUno1RmR1S3RNdzlHN2V2MDlOZ3hjYUh5b1hGZGREdmhhNlB2bDZIM25ZTXJTZ2NzUC9kVkVKa0wrd0RCU1FLOGtTVlg3anZycVdFd1pjT0VXY1ByZHdlR2s1SEx2T2FTSDhIb1NhWThMdlU4MFBnM2ZjQUhsWU14QzN0UXpjMGdxbm5NWk4zU0RrTk1ma1BOY1AzMzF6RE0zVGRBdGJvWVdDbTI4T3gxMXlsbm5ER2NnUEwyM04wU2JJSjc5eWRQd2I3azhmZWU0Tjk2M2lHbGIySzJHeDZTeStWUzQ0UjdOUmRwd0xib0g4d0hLZEc2NzZqbjlYL1lzTzdDUE50QndVQkRmY24wdWtUMTEzRnR4dy8vcmpyOVJzc0RzM0hTMjBGdWpTbTV3MG44eEl1VE9pci9Ud2ZHSTVsN3JtMjVwekNZK2Q4dDZjNFFwZWJtRExtRTNkZVlBdVk2STU3YU4zaGl0NHVZOU1LempMZTdNakZid1NXeUhDMkQ3TFM3ZkhLbmd0V29YSWR6UjhHU0REUjJGd3ltdTN4eXA0N1VLYjQvQ1NzdE96ZkhMdWdEa1RXTHIrREx1YW1UN29Ockt3RlNETk42YW5UQ0UxVE9FKzZ6NHlwbHA0MmdhelFYSmVWTG1vSUVmVE1USXJONkUvUnhkYmpEWkV0b2Uxa0hMYXdqdm5QczdqNWJVclFXZ1FPV1ZyampWR1FWaTVxVnhlWG41emZ1T0c3dHczMEEyMzF0RDc1RDN2WTlZT1hmYS9PWnBuU2ZHa0YvdzNaMlk1NWczWDEyd1VlSnFCdmprMkNqVlRDelhZSXZyQmF3MWR4c09RWHpYSGNVTXR0RnlIYmlUSFRSRzIzd1hUOTBRRWswbGNlaTYyak9pR215SGtmWE1LSjZoNVZ1SGNodlROdDRiaHpwMXc3d1ExejRwL2dDK0JYNTNRbjlzSDNoL1Q2emtta1Q1TXg4K2sxRmFWbkVsNnY3SXpTVjBxbkUzeVgrZVlUakxZNjFabWV5Ni9jVTlUeEJtdUUvb3V4c2pueGhiR0FXYzVYRGkxQW00SUxCQlFCb0VvVEtoemxFSE5mU0RkZC91L2lEeDgrRXN1MmJCdnVOY3RtUENENWgzYzVrdUd5Z3EzTzNtZTNRenZKbnp2ZXdDOWJhUzNCK3JsTXVadkIxanp0N0o0N3hEZzI0djRUcDdXQWRoWGpQdE9mWHNwOEZlTS9rNWZnQklRY0M4R1BQWHRoNEJnQVJJODlkV0g0V0FCSGp6MTVZZEI0U0ZVZU9vTVNrTERERGJNQjRlbnpxUVFJZVpCeE5OM2ZpOU8vT1o4cTV3SWk3NlNuNElRT2FIazRybU5XbGl6N0NKMGxOZ3U5Z3FzVnlDN3dFTUczS2taQmdxQ0I5ZEVoSlVPa0diS3ZoV2lMNDZCL2lEWDQrZmpjWDMwbnprS3d2aFBqZ3RDMTljbTZJYmpSZXZBMHBCL3hxNXZuMmw5YkdSYTJzKytLTldEcTBLMnVBQlYrTHBtdk5QbTRkVDFyVFZGUUxPUHdUdkxmWi9DRzNnZWhNZ2Z1QmdWVWxKYWtuOXovRGxPVERlYVo0bStPL2ZJOXlhVGlSZnpuZVgrRVg5by9PSGN2OUtEc2NzTDVPdmtFcmFDOElKYmFpRTVzaDc1NXcvdU44NTFjRVNtd2lWUFJweEJkcGR6RURJRGV1TUo0UFpjSzVYQ3ZQdVdhRE9ONGpWSzdydmc0diswSEFMSWpLSTErMlAzaGQ4cTN5bzU0eWVVdnozYUJJVTVvNkFGY3NLQXJVck9jUFQ2MWxDR2o3UVF4ZnU0TzZobTJsWkFkb0R4cWZUSzU3eGpvV0hMMUVMTG1UQUlsMEgzd2RZVG9PRGVjUC9LN010aGFqdGFMV2tSZGNSZ1NOcERQdnNrOHJjV2dqaDI2TjhUWDNQQ2QyOU1lSmViRjM1enRNbkVSeE1ZZGpESGlDb0NtOUdHaUV6YzlXUG1jOG5aWkFudU5SM2hEVVBpdUZ5U2ZSOFBqaTVEOTNLamx4SGxJdlRuNktDMDIxM0pwZ1hhbXhWd3Zvc1JVZTNRQXZsUjh2NE50Mzd6VlV5TzJuYzl5Qk1VWG5DWlEzUEJtUWlqRVAxeCt2dVRsNzRQUWkyY2I3OTc3eG4xdkNDUGhTY2I3cU9GRmFUT1grN0hKRi94SGVVWklTZkxtWlFXYTVjYkJFRG9iNERHVktLenhTaDRQN2t0aDhxS1pXZ3cxMThJMzJDa2xXOWJJUXU2WS9BNmcvSGhONjVMeUFGank1bHdtc1BGTUoxdFdNQzFCcCtDaS9UbkJLRFlKeHc3dHJBRTc3aGJKNklIRmhnZWVNOENlb3l0Z0VQL21Wc0xEU01uNUVLWHZKZnhuMHN5a3ZQdVRUZDRZd1k1NzM1bVB1RlZHNWsyMWIyRnNlN01DNW1HTldjL0dhbkJYN0dTR1N2ak9leU0zMk1aTTBMNkRWYzA4NTRmc2JpRTYwMlJoc1BwSzFmM29GN0MycmlWTTM2blJmbWYzeXFKbVB0V3Vmblh0NHJodXI1cE9abkZydnh4OGEyU1FaVDAzc3k0bVp2WURSaHBRWHdKSkNMOWVZTENiNVdMYnhVQ1BPRS9BSHQrcS96eDEwK3prb2Z0OXVkZHhzMzd2dGM2bmdneERxN2tmbHJNV2NCWHFNK2VHNFFUSHdXYWIweXRSYTVTQXovOXh0MXlIdFljemtlZTY0Y0JwM0UrQ2pYTFFTWkhwaDZFcnMrazl0VEZKcm51b0NYSFp2RS9BVXorSGR2bjlEempDZndIdnpNY2IwSm1lWkZGaDVRMUJYOWNaTlRLdjNMRzJsaUozeG11dlROT2ZQR0lFY0h5KzQ3K3Yrc0ZvWThRMXZUZ25lVnNqUTYzWEZCTE1mUEVVa1V5OXgwbmJGUTgrWXVVVFR5QjQyd0NxYjlUWnN2VXIwVFZXbW9SR1dTcWhYTXJGMjluRk5wOW1zVEJBM0txVER4NFFvN2pNV2ZSZWc2czFoK3ZzczJlWXpHT1hvTGlENCt2YXFhNVJ5ZkxwUkVhR2xlZ2JoN3hWbytvaEdoWmFHelpVUXhmOXo1ZE0yWnpMOVNDMlVtNjlCNGJHWE9oNUZxMWNrYkprWHc1ZzFLSjlvWmo1aG5BTk0vS1d4KzY2Mi8zMmxpdC9JUDdqUXRkenBnaVkwWUZUamhGRzZYVENqaC83amlBblE4YzBsZmFKZW43ZzZtN0pOb3VVT24vQkJ5OUNJcXRqd3pYTnpsdEhycTJGbG9HVzVvZ2o0VDNidFllTXFKbVNsdno0bm40U0RNNXJQa1R4QzAwUEVjQjU0NDVwUG5ZUWo2WDJGTXVhRFNEeTFFNWpWMUR3OHdUdjVmVVh6V3AvZnZuSWRmRENHWTlSZHc4UUg3d1A1Ulp3ZHgwN0JxejRJSWJ1ejVIVDJKUXpxaDB5cHhjeXpRdXVPenNsbFk0ZGVjaE14N09NYm9nRTQ0NHpVZWM1MktNekROWXpNdk1EcGpTSmRBWGcrdGtlb0dGRVJYaVpOV1dVOHVZY3A3djZoalpBYmRFUHVJQ0ZHdGZ1ZHh5N3ptMVVlaGJSZ0g5ZTY2NWovcm5BU0owWnlQYnBSN0NIQWhaYW1ISU85NWpkMExwaE8xQUVvcmpvQlhaR0I4aDJBNUNLMnNOMFZsdzJKMEVaZHdQQlc4dWNJWXd1b1UvdUxIbG1BRUVFQkVFN0RQN1BKblN6Q0lVQWpQYkxFWXBLNmlKUE94R051RWlCTWJSWUw1ZGliRm5PZldFL3JLanZyajZuaEVPUVJTQ1M1Ri9pUnpUZytpZXQ0QXNNZGUrVE42M2hXQk1OTmJtT053UFlFd3JNTndGOHFNQ3RoMS9BYmFNdlJKbU50ZVI3NkF3SDl5VmduVUZrWUJuVzZnQ1B6Tk91MW8wejN1MytTVHlJc08xUGRkQlRuaEREYXkvY1FHNGJEZzlvZ2NObmlkblcvTThIQUd4RDhBUzYzSTJrUmtiSng5WkF0TTFndmMrR2lPZmNLUDNLVi9WTzl2azBNckRtdVVFSE5JSWUwb3V2dnRPU0hTZnJEam1KY2U1Tm80YWVXdzVHcmJXUkFYTmpyNlhONThaTVo4VG1iL0ZPaDJBNHJ0N2ZVN3cveFlmZEJZM083TVVhTlRBR2x4d1NWaldCazVja05QR0lsY1dFTGtDc1Exd003VXp2RnJWUDE2T25lMVZSMGkzMTcvRVFlSFM5V2VXTTlrdlM5ZzlFTEJqb1RPcXhEK3BGZWhzOE9rc3NTUW5xMjRsRmVVOVV6dHVrSjlZZzA5VTZTSTEvazA5WFdVam40NDBaNVd5dlJRRzljUmgrV1dDZS83YnlHWmY1Tk1SZEhNVzExT1pZSXpqZkhtdmRadm14MmJzdnZ2N3htZDg5MFV1Y1dEZlpvVlA4L2VmdU1SbmNQMlZXZVRESHNEenJ1M3BWUHRkZkVKbGx1NjcwK1VaNlBFTlBVY2xsdXc3TGRUYkxjOFpyVmFIbG12WGVIV1p0c2ZrV3JIT3Q0cDVwck5YTEdvMmYvdXM2YS9uWHVmdlFadWJkNTIwbG0rT25jdUhoNldpajgrOWZDV0N4bEp2L3pzRzVCMFowUGoyOVBtREF4eExKdHUvU3NJa2FVOEJTeVhZYThyZUdROGlrcExFQTNwNUdvWmVuSFpBcnQ5d0g2dngzNkhtVDFENEZYNmw5eFVuakxsK0NFbVE4SEd2WGdBMnpOOXpEWTVLNXovaHJMeG1CVEtqNXExREt0VitzeFJYVjdXOHRVanVmY1ZCMER3dlNIR1BUNGtsOUZVSDRxQkxaeHRTeFVzWE93OXZPQjVXTXZTMUVFMGlOazRZZWVpR0d5QnFMZUIrNDRhUDkxYUk0bUI3U0k5ekhjUXRmU3VrL3JpdHJjaEw3Q2xCb1BIaXhhT2tGNFQ4RDIrbkNwVVlrK09TajRZL010eXZ2M3MzbVlWdk0wdUk2R3NHK29wOHl6V0h5SEFkTTdqaGFzbjVvTlZWR0VIZlc4NHN1T0hHR2c3SWlta3hvY1BHY1lZN3h5Ym5obFBrTDYwQWNlNEMrYjVsSXU3emMvTnUwTDk3dWh2K2UzZzNrTHF0dTM5Ly9USjQya3pYbVB0V0dMVmNKMFNyTVBYcC90eTVEZnF1TTNEZDhJYURGS2prMmpoZ0F1UzZYcThKM0crY2Exc2g1enJjRnc4NXc2azFEamYzQnNnd1hOdjc2cnRqQzZQVUN4SXltRHVoWmFOUE1VQ2wxemFPN2RRajhXRktMU2I1SDVRdHUrRitSTld5OURRMGZ4Smt2bzlNR0hEeDVkYUV5WVhMeStURS9mNy8vZjlmdjN6NmQvLzI0Vzc0OWJaMTkzOTI3NldsMFg3UEw0eTJlN3MzMTdGbFhMcStOYkdjMy9OTDhPdytSYzZDcmdYbzkvY0x6WCtQTFowczN2czQ2ZnFkcWU4K3dnSTJMalhUOUgrL2FWUWIxZDE3cUZudTBtSjE2bjRYZ3B4eG1EV0ZqSU9DZ2h0aTA4RHZ1M2tuZWJkdndZMzBMU3pDNTlJZGozT1d3dGNzNTVMUXBUc1BmK2VyTzg5L0sxOVo3MXNsNytFRHRmNnlEeUZuc1VOWjlDaGtDQ2Q3QzBlanNkcSthOTlzWCtHNHNZV3dHVVBDM0l0ZnRYQjZrekRKZDg2bXd0TG14clNvMjU1YVd2VEgvMHVPOVZlR0JUNVc4eDltaEhYZytXMkNDMExORCtlRTJlam9CcmhrVE5PY2JVMW9ZaTFuYUE0WGFqUEUxVG5iY3VZN3hFSG1MYUp3WjJFOFdJLzMxS3k1M3JtYWdqR1ozN1BjWGNoZUhXc1dudnZvYWVxallPcGk4NGJqc3l1Q3JRVnlVQkRRVDNyTGlUSmlUMlo2bmI2Y0ZKeDV4VHpJczlHNXBwRXRON0JaSmR2YW9VT09oVDhSa1ZwOTJHTEFPNFVLRWdyejVqZGN2V3J2Ryt2NktqdlVmZ2tLTW9Hd2lLKyt0YkF3bXFDN3dOQXdFQ0VUNU50ejBzd3ZEbzZJeUcxYkdBVlJFQ0o3Vy9qQ0pMZExUcWIvWi9xdWQ4UDk2L2IrL28vMEplcUtmd0MvL1o0VG02NnZrZmwyOGhCbEIyblJrRDlJYUh0Rno2Y3UweG5sQ2ZpOGlYaDU1VEMyUGdRQ0RmcDdhNFlVVGhUWlhoaDlzdndiN3MrL1htOXhPaDUvbng1WGxXczcyb2ZFVHdQUzZjbWVGVTFuallDbElIWDJrWC9nOGw2NHZMMVFmdy9NbkRkckNzN0FCMzRVZkRZMFk0b3VUY3VuMEJiK3pPTmdyMFoxZjB1QVZnNWo3Y2RvSHNFQ0pSN252d2VneVp2TUQ0RTByNWpJcTBBTlg2OWRudzNWOE1MSFh4Zld3SEUvaEduMjhvVHpvWnFkZVNTUUl6dDBZSzNSUGRsOFZrcnNmTUNsSUY3Z2VPQlNLcTdsQ1BDUzh2cS9EWGhKeitxczRHWGJEckZiYjQzVzRVUEdMSmpiNzFsWjBodnVXK1ZLKzFBMURQMjYvckZhTlRSVU0xRlZyeHZYWnMxQTlhb3VYT3RqN1dOdExGeHBOZjREdWpMSDEzWDlZL1dqK2JIeHNWcHQ4T09Qc1JRcUJaaTJwL2tQWVBvdkFVeWI2a2JCNy90dFpoaHBKdkl2NFl3ZGlhN2lLblp4RWQvZjM2UFFBT3NoKytGOXVtRHZQL2pzSDN6Mlg0RFB4SC9BMlU4SHp1TG4vb3hmRGx6cEluUDdGdXU2U05hSXJzcGZQd25RMjMxcFVqODlkZFJwOWZXdDl4WlZYMysxQy81NEFIbllGWDhFZWt5SHBid05mTXhNOTZ6NGNjdExWUXJNN1hpMi9rRnplOURjQnYzOGluaXV3TU41QXFEN0I0NzlKSEJzYndUUlBvOW9LcWJvSHpoM1JqZ24vQVBuL3JHMUhXTnJLOFJLQlpYQ1V4aEtTaXFFeS9Ud3Q5SVZ3c3ZncXRkMklVaFh4bDd3R3ZhbVdqSXJOWUZuZVJHbWJNdzM2VVl3ZFlPUXZpWW5sc2t5a1JOYVlSeGpTQ09tYUlUQnZwQXAyelZUTFVhZzl4bnJjMUc1NFM4cXlmd3JONVg0QXlwLy9iOEFBQUQvLzZHaGNGdllzd3dB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T01:30:14Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798853416"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: OZBZVFRIL5XQUQNKSBNO6G3LZZITEOV2LR2UO26LEPQDKNUYSFTQ
    zaentrum.io/values-checksum: 40231fe5cdffaf4dae911506f095b9be
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "422"
  uid: 7587bea3-5c01-439b-8f1d-75ce83fbe8ad
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T01:30:15Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "469"
  uid: 92c1d9f9-849d-4d7f-b3f9-50d1faa68244
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: cd9012e8a170d5e6ac6e4b706030785b096d65a6b1183b11d897f78b9d7210dd
  creationTimestamp: "2027-01-02T01:31:30Z"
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
    uid: 29e42dcc-b1b5-472f-81eb-650de002f96d
  resourceVersion: "988"
  uid: 19d44da9-db16-4784-a9ed-fdd4517ba3f5
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 0fa060920d9cba2061f0b97e2a9a19ead2fe64e898db7c4b111e25b38a98ed29
  creationTimestamp: "2027-01-02T01:32:03Z"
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
    uid: b2f57f2c-bafe-4ff3-8195-f7d5401d74a2
  resourceVersion: "1203"
  uid: 1446943a-f930-4f8d-b327-a300e9079f83
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 4cde3ca1-abc8-4725-8823-e9ec0db1e266
    zaentrum.io/provenance: owned
    zaentrum.io/revision: YZWQGZNRQEOJ3IQ6FAT2CZO6VD
  creationTimestamp: "2027-01-02T01:31:24Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "981"
  uid: 4ee44e21-cd4e-4d9f-8874-f49f2bf33282
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T01:31:25Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "982"
  uid: ec4b8866-22ef-4903-b8c9-46a8a3ce4de0
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2027-01-02T01:31:44Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-72ys7ognxo
  namespace: zaentrum
  resourceVersion: "1169"
  uid: c30afcf7-6fc7-4ce9-bcf7-b15a34f34691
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
    zaentrum.io/applied: ad7f234cd1e5ed8af8d8675971751ea04d447c73e8144d9dc614bd361eebb98b
    zaentrum.io/owner: 29e42dcc-b1b5-472f-81eb-650de002f96d/example-data
  creationTimestamp: "2027-01-02T01:31:30Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "1002"
  uid: 2678ff2b-1a08-4ec4-8734-cb763118d4e4
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-2678ff2b-1a08-4ec4-8734-cb763118d4e4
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
    zaentrum.io/applied: 649e24bcf5fa7743ff3cac9d02f3156c13d244e7cde131bf66d3e8317dd66544
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2027-01-02T01:31:48Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1170"
  uid: 0f914d55-0dd3-4dac-8c6c-c77ce0c4e87d
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-0f914d55-0dd3-4dac-8c6c-c77ce0c4e87d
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
  creationTimestamp: "2027-01-02T01:32:04Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-591b4cdedc146302-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: b2f57f2c-bafe-4ff3-8195-f7d5401d74a2
  resourceVersion: "1211"
  uid: e2a03a77-1ab0-4b4c-9d30-b0c67f02856d
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 6d7841cbbec60ad65c4e2b34b55969e6f794f67a6c9a6a0c2cf9480f7412805f
  creationTimestamp: "2027-01-02T01:32:40Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102013240-992a9f
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: c68d9e07-869c-4334-b90e-5ed1fa3072ec
  resourceVersion: "1517"
  uid: c0e4def2-7088-4a0f-896c-be4cdb419131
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
    zaentrum.io/applied: bd5c776b68ce13cb8b4c4ab727c02f120a412e89876d096a4c59a5f986b7987b
  creationTimestamp: "2027-01-02T01:32:41Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102013240-992a9f
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: c68d9e07-869c-4334-b90e-5ed1fa3072ec
  resourceVersion: "1523"
  uid: 840a0fbb-3211-473a-ab30-7d0ecd55ec9e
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
  creationTimestamp: "2027-01-02T01:31:40Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1082"
  uid: b1764a66-a216-4c51-8abc-b003689c9b64
