---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1302"
  uid: f18d6937-49e2-40d9-ad59-8e527279df9e
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:35Z"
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
  lastTransitionTime: "2027-01-02T10:07:35Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "482"
  uid: 1ffa1b47-f86c-4553-99a7-38462efd8fd5
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:32Z"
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
  lastTransitionTime: "2027-01-02T10:07:32Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1305"
  uid: 43431659-3dff-4651-9214-526006edd852
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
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
  lastTransitionTime: "2027-01-02T10:07:38Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: external-secrets
  resourceVersion: "849"
  uid: b1df515b-18e4-4992-9488-f2b4147b8308
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:41Z"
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
  lastTransitionTime: "2027-01-02T10:07:41Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "733"
  uid: 75422f42-20af-49bc-ae5a-120a77fc9707
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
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
  lastTransitionTime: "2027-01-02T10:07:38Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1326"
  uid: 5044020e-0c5d-46ab-82b6-a8457455a4ae
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:08:08Z"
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
  lastTransitionTime: "2027-01-02T10:08:08Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: redis-operator
  resourceVersion: "719"
  uid: ad348d00-0bdb-4e74-ab53-5fa77a137a26
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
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
  lastTransitionTime: "2027-01-02T10:07:38Z"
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
  creationTimestamp: "2027-01-02T10:07:32Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "847"
  uid: 33199df6-af6a-4453-a127-2121e882b33d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:41Z"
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
  lastTransitionTime: "2027-01-02T10:07:41Z"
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
  creationTimestamp: "2027-01-02T10:07:39Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "850"
  uid: 22bf91c0-3207-4ba3-aed9-9da171bde4b7
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
status:
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:41Z"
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "540"
  uid: f75d1118-b0cf-4217-bf74-75c515a3a5da
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:34Z"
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "537"
  uid: ce1aa813-66ae-4eb9-af63-b12c9e982d34
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:34Z"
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "953"
  uid: dd1d3cb6-d922-4a22-91f4-716b81f5818b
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
      uid: 16f1da00-ef73-422f-825c-b3f8170f74cb
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:07:35Z"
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
    lastTransitionTime: "2027-01-02T10:07:38Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 16f1da00-ef73-422f-825c-b3f8170f74cb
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "619"
  uid: d68f753a-2e38-4f77-8e6b-f3f07a8dbe15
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
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:36Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:36Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:36Z"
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
  creationTimestamp: "2027-01-02T10:08:09Z"
  generation: 2
  name: archived-20270102100808-0961ce
  namespace: zaentrum
  resourceVersion: "1339"
  uid: ec58289b-1b0b-4e8b-8d27-d661aa7730f2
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
  - name: archived-20270102100808-0961ce-20270102100809
    phase: Pending
    startedAt: "2027-01-02T10:08:09Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T10:08:08Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1338"
  uid: 2ce5a5df-13c0-4463-9324-54374142b845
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
      uid: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
    ref: Cluster/archived
  backup:
    archive: archived-20270102100808-0961ce
    dueAt: "2027-01-03T03:00:00Z"
  binding:
    name: archived-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:08:08Z"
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
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:08:08Z"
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
    lastTransitionTime: "2027-01-02T10:08:08Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T10:08:08Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:08:09Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:08:09Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:08:09Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2027-01-02T10:08:09Z"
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
    databaseUID: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
    mode: managed
    objectUID: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "952"
  uid: 429f230f-dbaa-401f-8136-038539246a94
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
      uid: f33fab40-6f44-4e8b-85f0-dafd1605f3ca
    ref: Cluster/main
  binding:
    name: main-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:07:35Z"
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
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:07:38Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:40Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:40Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:40Z"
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
    databaseUID: f33fab40-6f44-4e8b-85f0-dafd1605f3ca
    mode: managed
    objectUID: f33fab40-6f44-4e8b-85f0-dafd1605f3ca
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "951"
  uid: 39e6069e-79fc-4b91-8d5a-d7846d9135f9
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
      uid: b0f93441-647f-4c6a-8030-1347c010ac6d
    ref: RedisReplication/cache-redis-repl
    type: replication
  binding:
    name: cache-redis-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T10:07:35Z"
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
    lastTransitionTime: "2027-01-02T10:07:38Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:38Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:07:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: b0f93441-647f-4c6a-8030-1347c010ac6d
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
    templates.zaentrum.io/checkpoint: '{"uid":"b9e81360-0423-44f9-af01-a960ccccd212","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2027-01-02T10:07:46Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "975"
  uid: b9e81360-0423-44f9-af01-a960ccccd212
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  appliedObjects:
  - ServiceAccount/zaentrum/shared
  conditions:
  - lastTransitionTime: "2027-01-02T10:07:46Z"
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
  observedTemplate:
    generation: 1
    uid: fbe503ce-e03f-4037-849a-061dc3cf0948
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"fc1eba74-884b-4ddc-b6b7-fd3219815a01","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T10:07:36Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "727"
  uid: fc1eba74-884b-4ddc-b6b7-fd3219815a01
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
  - lastTransitionTime: "2027-01-02T10:07:38Z"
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
  observedTemplate:
    generation: 1
    uid: 6f500d65-5d15-4254-a484-fe8fd4235d3c
  outputs:
    warning: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"4406a54e-d306-4585-85e2-fcbc467eeedc","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: c73a67b23e184853fa9a66dd91f330f1b84aa63778e4c4d38243486bd53848ff
  creationTimestamp: "2027-01-02T10:07:37Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: fc1eba74-884b-4ddc-b6b7-fd3219815a01
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "713"
  uid: 4406a54e-d306-4585-85e2-fcbc467eeedc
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
  - lastTransitionTime: "2027-01-02T10:07:38Z"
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
  observedTemplate:
    generation: 1
    uid: 9094c6ff-4d81-4196-82eb-03ce49558d5b
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"3049f2d8-04ae-4b58-b07d-ea95f6d596a1","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T10:07:39Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "880"
  uid: 3049f2d8-04ae-4b58-b07d-ea95f6d596a1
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
  - lastTransitionTime: "2027-01-02T10:07:42Z"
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
  observedTemplate:
    generation: 1
    uid: f204277f-065f-41a7-b2cd-bdf65ab05da9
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
    templates.zaentrum.io/checkpoint: '{"uid":"27534a78-b226-4e1d-8128-292df5df16c2","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 120b96c6c484e1cfeac0d2055b848e438f39262abcae8ab745829d761b807ffe
  creationTimestamp: "2027-01-02T10:07:42Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 3049f2d8-04ae-4b58-b07d-ea95f6d596a1
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "876"
  uid: 27534a78-b226-4e1d-8128-292df5df16c2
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
  - lastTransitionTime: "2027-01-02T10:07:42Z"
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
  observedTemplate:
    generation: 1
    uid: 3345f952-e4c4-4053-a60d-93c9acb7d62a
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
    templates.zaentrum.io/checkpoint: '{"uid":"96328c3e-4e79-4058-914c-cc24d7481d00"}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 1c05cbbd88756292267c9280b0ac808a6950189fe3a784dcf78b9820e07910bc
  creationTimestamp: "2027-01-02T10:07:42Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 3049f2d8-04ae-4b58-b07d-ea95f6d596a1
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "866"
  uid: 96328c3e-4e79-4058-914c-cc24d7481d00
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
  - lastTransitionTime: "2027-01-02T10:07:42Z"
    message: applied 0 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  message: applied 0 objects
  messageRoutine: true
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: b308fb56-8906-4400-a77a-06307294e33e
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
  creationTimestamp: "2027-01-02T10:07:46Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "971"
  uid: fbe503ce-e03f-4037-849a-061dc3cf0948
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
  creationTimestamp: "2027-01-02T10:07:36Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "627"
  uid: 6f500d65-5d15-4254-a484-fe8fd4235d3c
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
  creationTimestamp: "2027-01-02T10:07:36Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "676"
  uid: 9094c6ff-4d81-4196-82eb-03ce49558d5b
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
  creationTimestamp: "2027-01-02T10:07:39Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "762"
  uid: f204277f-065f-41a7-b2cd-bdf65ab05da9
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
  creationTimestamp: "2027-01-02T10:07:39Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "861"
  uid: 3345f952-e4c4-4053-a60d-93c9acb7d62a
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:40417/charts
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
  creationTimestamp: "2027-01-02T10:07:39Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "864"
  uid: b308fb56-8906-4400-a77a-06307294e33e
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:40417/charts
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "510"
  uid: d8ee2a11-9e04-4dfd-b006-abbe8098e403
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
  creationTimestamp: "2027-01-02T10:07:34Z"
  generation: 1
  name: acme
  resourceVersion: "511"
  uid: 31dc571e-9c8f-4a93-90f4-8c070c3d62a6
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
  creationTimestamp: "2027-01-02T10:08:11Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1345"
  uid: c42a68eb-1de6-4579-a4b3-32165123daf3
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:40417/charts/example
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
        ref: oci://127.0.0.1:40417/charts/example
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
  - createdAt: "2027-01-02T10:07:42Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T10:07:42Z"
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
    zaentrum.io/request: wht8EsMGBjRgi5S4QQBpQC1-uXE-E0uQaQtSzhgxRUA.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-f20471dc3b62207d72e630bd73e5e59f-721e2b24c77f2e86-01
  creationTimestamp: "2027-01-02T10:07:42Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "961"
  uid: 7c7bbeb4-ae1d-4787-9673-a62cc089b2a4
spec:
  chart:
    ref: oci://127.0.0.1:40417/charts/example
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
  - lastTransitionTime: "2027-01-02T10:07:42Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T10:07:44Z"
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
      ref: oci://127.0.0.1:40417/charts/example
      version: 1.2.0
    chartName: example
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2027-01-02T10:07:43Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 87bd38cc71a49026
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2027-01-02T10:07:46Z"
    name: example-migrate
    run: 55e9599620be4043ef09126550be0252
    startTime: "2027-01-02T10:07:43Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:40417/charts/example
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
        ref: oci://127.0.0.1:40417/charts/example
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
    ref: oci://127.0.0.1:40417/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2027-01-02T10:07:42Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T10:07:42Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"fecdcce8-d17e-4bb5-8ecf-42199f96e087","current":10,"generation":8,"revision":3,"deadline":"2027-01-02T10:13:07Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2027-01-02T10:07:58Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-2d6a4b8cea6f2a4304308ce2965852d3-0728558c93160070-01
  creationTimestamp: "2027-01-02T10:07:48Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1289"
  uid: fecdcce8-d17e-4bb5-8ecf-42199f96e087
spec:
  chart:
    ref: oci://127.0.0.1:40417/charts/notes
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
  - lastTransitionTime: "2027-01-02T10:07:48Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T10:08:07Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40417/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2027-01-02T10:08:07Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40417/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2027-01-02T10:07:59Z"
    renderVersion: 2
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:40417/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2027-01-02T10:07:53Z"
    ready: true
    renderVersion: 2
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:40417/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2027-01-02T10:07:50Z"
    ready: true
    renderVersion: 2
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:40417/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T10:07:49Z"
    ready: true
    renderVersion: 2
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-09fc064e5af1d82c-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:40417/charts/notes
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
        ref: oci://127.0.0.1:40417/charts/notes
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
    ref: oci://127.0.0.1:40417/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T10:07:25Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "441"
  uid: 15e6fbc1-8f4a-42e2-8751-d7b2279e9ea2
spec:
  hostname: 127.0.0.1:44607
  identity:
    issuer: http://127.0.0.1:44411
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 91dd9ed1458864047a2b27f18eb44851d3ecb14bba68edfe1a764ae60278f487
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 2ce5a5df-13c0-4463-9324-54374142b845
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:08:09Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1330"
  uid: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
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
      barmanObjectName: archived-20270102100808-0961ce
      serverName: archived-20270102100808-0961ce
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: 50m
      memory: 256Mi
  smartShutdownTimeout: 10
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
    zaentrum.io/applied: ea738c8bc482800bc0da4a496e7e30a05bdbd212f7122826767ec5188bf70056
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 429f230f-dbaa-401f-8136-038539246a94
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "738"
  uid: f33fab40-6f44-4e8b-85f0-dafd1605f3ca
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
  smartShutdownTimeout: 10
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
    zaentrum.io/applied: 6aea89ceb0c5f4be346a61f40fdd7fa63973df1460c640c825baa13d968cfb64
  creationTimestamp: "2027-01-02T10:07:38Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 4406a54e-d306-4585-85e2-fcbc467eeedc
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "704"
  uid: c3e745b4-ab51-475c-bfe0-488ec50f89c7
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
    zaentrum.io/owner-uid: 2ce5a5df-13c0-4463-9324-54374142b845
    zaentrum.io/provenance: owned
    zaentrum.io/revision: AMYHWFPYCO22V2A4D6U2TPDDZW
  creationTimestamp: "2027-01-02T10:08:09Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1334"
  uid: 99824204-a4c4-4f32-9ab2-4650dc63a47a
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 39e6069e-79fc-4b91-8d5a-d7846d9135f9
    zaentrum.io/provenance: owned
    zaentrum.io/revision: DJC73HZQUAZDLBZRLXNZEELS2P
  creationTimestamp: "2027-01-02T10:07:38Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "732"
  uid: 2b69efe8-7c43-4efd-af48-7b261f39c845
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 39e6069e-79fc-4b91-8d5a-d7846d9135f9
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 6XEJ3QDYCNDITHD7LHPS7PB3B4
  creationTimestamp: "2027-01-02T10:07:38Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "725"
  uid: 4dd4ee89-9c55-4f25-a1c9-4dabe921bfdd
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: d68f753a-2e38-4f77-8e6b-f3f07a8dbe15
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 6V6ZOLHSGTKRUHHJNYJXILKRIP
  creationTimestamp: "2027-01-02T10:07:34Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "543"
  uid: 47afd654-a960-4a0a-8dcb-d0b09af03986
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: d68f753a-2e38-4f77-8e6b-f3f07a8dbe15
    zaentrum.io/provenance: owned
    zaentrum.io/revision: Q4SGR7A5RHXK7A3Y6FALK7K33S
  creationTimestamp: "2027-01-02T10:07:36Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "601"
  uid: eb9d3af1-a8a9-428b-b776-7d7b93e89777
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 429f230f-dbaa-401f-8136-038539246a94
    zaentrum.io/provenance: owned
    zaentrum.io/revision: EMQQC3VPBDTQGFGAGETIOWHFRS
  creationTimestamp: "2027-01-02T10:07:39Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "739"
  uid: f2f60744-eeb6-4c72-a3e7-ca92cd00e655
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:39Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "742"
  uid: b591de3b-f086-4c7f-8c71-181a62f6210a
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzM1T2l1aEwrVjZqY1Y1MUZITWVWVytkQjJCSGpPTTRLS3dqWFc2ZENpSkFsQkE0SmpqamwvMzRyT09QT250MXpxODRQWHlDaCsrdit2bTdUZVFFY0ZRU1lZRTk1MGk4SVpWUVFWT01NOUFEbCt4S1lMMkJQYXlGL1RVakZ5cFlrd0FTR2JvejcrcUN2RzE4R3VxbVB6ZUhveHJnZGp2VmJZM3dYZ1I1ZzZFODZKSVFSMlpsMkM0RnJXa2xhY21BQ3lJVkVqR200TENwbEJIcEFTQ1FiQVV4d0RYSHVBWnloV3FwMEN5SlJnaVJTNzYva3Z1ZDFJTFc0WU9zM2d4djloNGllUkR6cFU2N3R5MXA3NS9wdnJXNjQwSGdwTThwVDBBT29vdjRWNjJDb0xGaUpjMkR5aHJFZWtLU29HSkpFQVBNLzExU3VteCtleXpwbkpVcHVXbFF3bFVTWE15QkRJYUg5OFRjNFc1WGhkc0VpMjZMRXMzVGtiTkxFbUxUSU9CN0NZSjNpb1p2RnhWcWlZSFI2b2xZV1U2dUtuQ09EOCtTQUN5bGlZNVpEWjhHUXc1ckl0akk0V3pITW95bzBOZ0k2b3l3Ty9CdzZzeE4wV0FQbmJobDVWaHNGTXdHZExxNitwTlBmbHUxVTdyZjZ3eVVudHdtREFZT2Z5Z21jdXd3WG93enpQRjJ5QllzZFA4UEdwdmxTekdUa1RVczhYMVF4ZHd0b1E0WmJuZUVXL3N5dVdSdFpodm42ZFoybkQ4N3FFSE0zVTV5Z1BmcUVuRm1iMktPbkxxNDk4cUxneU1MdGlpMXpsZittZ3ZQQnhPWnl2UFNtZVh6Qm5FQjdGSVRCY1JCdEg1dUkreUsrY1AyY0ZINkxDNVpIbnZVUk9pNkxpdGtnbnEvVFJmZDlreTYzZzRsZHpKNlJIekhNVjFWczNON0JlWGkwQzFuRnhmcnVuWDRQY2VEclllQm1pWE4vWjlOcDJzWCtVcVprS0s1NFNqYzh0Rmg0S2grZ2JaMjYzSWZ1QVg4dFUyTE1uckU5cXBOZ29YUmtpZU9mbGdVN0xBM1dYT3E2WWsvVUdwTjIybXdLWDBUQjdCUjVyenJNQjVQOXVremgzRHBnN3A2ZTBqS0Y5alJkZXRaelBGem9iMzUrTVJOSjRKK1dmS1dId1NqM2d0c0dPNU0yc1MzbEw1ZWUvaEJ1cmNwWHVoanNFSDh0MDNCclBlTjJZanl1cXhvRm8vei9ZU0dqNjZ2SmZsM0phT3Rta1RQVHd5OGQxNjVQWG4xZjY5TFpuYkRqZiszeW5TOFlkbzVWYU14T1A4YTRmdnNVRC8wbXNiK3YxMk9IcFRCVTNhMGgycnJsKzVvbld5c1B0eTdiRE4xV1BhTmgzdFZDMVNDWkw3TEU4VGw1clZYaVRCNndNV21nZmZ0bU15YXRua2JCS085NmkwNVRiQ2o5VjNvOGhGMnRvVzNKY090K1JmZkhMQ3g4Z1UvL1ZEMWRGbTh0b1hKK3ErbnYrMHp0UWVjZmptdFAwMjk5ZW9rUkdwTW1jV1pWckhyajNUNjBweExPNVZ0OVQ0a3pheUo3VU1YME9VWEJJSXVNelIyMEYyMFVKQlVldWkzeFJ2WFQvTEZCd2NjRGRtWURiR3p1SHR2YjQ2TzltTmpwTDcrQTgzOTc0SUJZbzg3SUYzV3U4d1J5OVpwVG5seU9Za24yRGZPSUJEMVFsZXFFSDQ5MS9YenVBWUV6VXFDM3czWlBtUUpSQ3pVTVNyNm5xUUpDamN6VWt4eXBrSlNuajBoSVVqK1ExaU80SnZJbms2L2Z1Wng3Z1BBRHJVdGVFTjdObGNkN3VJUy8zcTk4WUlLcUxwTUdkL1BpM0FQN2hqRjF2RDhkU0YzVDVBL0dhYVZHaFpDRVk5SWx4RkhNMU1pVGRVTjZRTkNUOGhzNFZDRldaVExsdkpSSWhlaTBPU0hDWmQwVU43VDhrSkE5YXBoVUU5QjR0ZllJYm1vcVc3dmtraHk3ZkFYQmFtWitya3VsamRxUmJhVml1QTJYdENDZkxpaWcwL0pIZDhSWStmeTVwZ2ZLU0VydUJVWU1YUWJrSGpGQk9xZjZRQzlrdnE5TWdUamRFNkhFN2ZmN08vNHZ6U3ViR2hQei9UVDk4QWVUY01lL2pWVlRPd3gyWFBXQ3FYbVhhRHYrTnQvTkhkYzBKYnVwL1Y3dEhSY1Z3WjJCSUl4Z1dkYW05b0txNmladllsSnpJb2xRUWxKMXQrRDRKd2huNWF0WWlRNUYwL3JkeXRRVXh4My91N1JRVllrUDc3aDlhL00veTY4bUZhTVlDVk1iZkVmM2tuV0JKTTZXS0NaTS9CVUIzcmk4b2IzUFRQM1lYMGJXdENzRDljTWxsNGh5VW92cmxwTDg1VUpmdkY3SWVob3RVRXBNYlFkcWtsSWg2L1ltLzlpRnExQWppRG04R2VnN2NON3g5N2U4UWErN2U0a0txVjY5L3BIQStYOEJBQUQvLzE5bFRiZjhDZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:35Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798884455"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "568"
  uid: 6f6dba0e-21d6-47cb-8206-288f45896191
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUMzZmF5Skk0L2xXMGJPN1paSzd0OEFpWjRQK1pzd2VJRWNLWXhCQkxRa04yUnk5TE1xMUhrQVNJVFA2Zi9YZjZKWFZMQXVPWnVUdTdlL1ptRWlSMVYxZlh1NnVxdnpjQzNiY2IxNDJEYmwvcUd5YzByY1pGd3dzZXc4YjE5OGFqdDRtVC83YnNDSVNaYlRXdUcrMW0rK2ZMWnV1eTJmN1NhbDQzZjc3dXZMOXE5M3F0OXZ0dTgyZXRjZEVBK2dzL3NHeGdKK2hWOUkvWTNIaFI0b1ZCNDdvaEJYR2lBeUNZb1IvQmx4b1hqVGpSa3pSdVhEZnlLUzRhUVpqWThLZFZNQXVGT0V3M3BpMXM3Q2lNdlNUY1pJSVhDem9BNGM2MkJDTVRMUHRSVDBGeUpTenNSSWcyNFpOdEpsZjRvem44NWtJSU53TEd3OVZCdDROa2svcFhYdmdXdjNLSnhoWENRTkNGeEE3MElMbGFCVjlDd1hSdGN5MGtyazJIaks5WGdTQWNkRnRJYkQ4Q2VtSUxHSFNod0xOd0dRaDBpbFhRK0hIUk1GMTlrMEM4KzNhaVczcWl3NytUL2NuM1ptdHZZb3lmNWxYbnFsbkIycWZBRnZvYkp4U0dINFYrRkgzR0FBbVJ2U0VnWHdqQTg3M0V0b1FrUkREam4vOGpGdUJVY2FTYmR0eTRhT2lSSitkVGJkc1FQaENhNjhaMWtBSncwYURyaWh2WHYrWkE1aisrblgzNmNyTzRTdllKaEErdHBHRjM0a1FhenB1YTBuV05ZSDZRUG9ZOVNRVHBzcjF2YWVLREkvbWpUR3YzbnJSaHQzakg2NmZTZU9kb3dXUnJQRVFIby8zT2VWU2J0MmdzRWZpU0tPK2xZVmRaS3Z1V3B0NmxabnZtYXI2Mk5jUjVaUGhtYWlpOXRiYm9lMS9hM1lIaGQ3ZVdPR3JxU2krVnZFSHY4VDU2TUxMQmsrbkxyaVUrT012RmdNeDdINWpaWUdmNnZXK2FNbXQrY2tKSEVwUFcwcGVmTEhIbkxKVnVhblRtNkJ1N0V6dWFldU5NeG5OZytLUFVHa01ZZWkzVG53RnBPRW1YU2d1WW5ZRzdiTXNIeVJ0OGtNWnpZUHBkMXd6V2p1UjNYVU9SRDZZNGV0SVdrbk03SG1TNjBtMnlPSm9HRTFDTUo2V1MxdzgxRVdUY08vNW9wOHNhTUlOWlpMVGZSYmVMUWU5eE1maDAvOUFhU2VQa1p4WS9CZXhnYTRCQnBpbGFaQS9oK3owSXYyZUk4dnF6T3M4czVZSGdXRTYxSWNMVnozYldkSFJsNlJoK3I4bmhmRHpaNmhBM3crN0I2TWpac2kwdk5IV3dOVFAwM1Njakc1RGZIeHpUbDNkR1p4WlpZaSt6RjRQSXpBYXVJZTYzVmx0ZVMrS2tLNGx6b1BtamxqRytUNlhSREZqRFloK213V3hycVpNblRaNEFVK3dkcHNQQjF2UUdQOXRaUDVYOVVXd3BNc1JGQ3VGYnF2UElhSGZ2VFYvMmRkV0JOTE9sZUp5cStIdEo3S1dTZU9OWW9nengwcHc2ZUkyYTBsMUw0MVp2Q09aYlNaeUZtakxiU09ONXFDMEtXTXhEZUNzTkIrK1h5Z1A4UGpIRlBhSUhFK0oyTEI4STNoZWFzZ2RMZFFhbWE3alhEeEFPWjZxOFEzUXpCUk5naUxKcnRoL1NMLzRvMGRUWmJxbk1BSnJiK2VXWHhvK0xHc2I2YjljR2tiMkpyNUlJbEhnTDRRNmtrTjZYNmlRdzJyUDExSjl0aldDZUdlMTlyS21UVHdVOVBuaHdIZ3lINWhwakdaaFo5OGxvZDV1bTM0c05VYzZtSEgwT1BqQjdjeEoyeEJNVWh4U25vdXpyU2hmeWhHdjYxbmJadmsvTkRraVhtVlR3ODNqaUdyNEZKSEVmbVoxN1IvSmJ3QkpINjZVNmQ2ZStGaG4rS05iVkNKakJuU2NOSndkVGxKK21VQzZJOGtISkltdnFSeDFyTk4vcWJUazEyWEdIZlVTM1N3alQwQVhtb3I5bTFueXdsZTdUMUc5dGtRd0taazNUQjAvV1VJcWtvWnNhblh2blZuUmRNK3VuMHZDK29MTmcxalg4dTFSWHJOVG9UTURjQjhBUTU0ZmJ4WnFiVnhvTy9LVUNZbW5vN2t3ZnBKYTRoSE9nYjdGc0doeXM4U1JhZHU0aGIrd3RCV1NhZXVkTTFEdEhWOTQ1R0VmZFNHdDN0Nll2aTdvaXg5b1lydjlkaFBBYkpEOVBGMzJuektjSS84TVcvRGRhMzZjeW4vQXd3UGZLYzd4SE5EeWVieGZCYkd0NC9XZlhYc0F6QUlaL2ovQkE0TnZlZW9NSFRSbGxtdGpyR040QTBabXVkS0g4Y0phSzF0UlV5VmtxN3h4TDZVWkdNR3N1bFgwc2liMU1Fa2VwZEFQMXdnZm52bm52bU9OSnkvQWZZbWs4MnhLZVhOeXZSeDhsc2VjaEdUUytjd3hWUGxqRHdjRlNKMjFkMVlBa1RyYVc2S1RTTU53V3VxT0dWNEtKdDFSbU0wMmR1NW80YWk0WGtqTlZXNzBoUTRkWUZ5QmVmazk0UERQYXZXYUZINUFNYmlHY0cvVGY5NkVEdjVrdUJoMWRuWWZTc012b0J5UWJvRXhoZnlON01Hb1puVG1RaHUvb083eWM4dm9PSjllRHUvZndOMms0Q0RWbG4weURXVGp0Rkhwa3FnNjJoZ2llN0MraG83ZGxZUFpEQjlKcUlUT1FIa2F5YnVxRDdiU0Q5anN4T2dPa084MUQ2RHpnZmVocC9pZzIydy94WEpSalRaMkR6d3JrcXhrNFFRY0RTWnhFaG8vMHM2UDV2WXpzSXk5N2hnTVhmcXVya0s0Z2p6ODRsdHAzTFBHRFk0a3VrT0Q4b255WWVvT2gwWm1Ia2pqSzBCaGorV0RCNzFVcmd2eHNLZDFZVTJlSE1xNTE5YzR4MjNKejZ2Vy9UVHM1M2E2aFBqUjh6aFlKVEtqWGg2dzhtVzkwaUh0a3Y4aUpPWjUzSzNzNUhEUTFkWkl1MVVsWEdrNCtVcmdlL0Y0TWRiMEUwSm84d3FPdUtRSkZVeWNIaU45UDNpQmIrcU9ucVQ5cVdhSzdOWDN3SHV1emQ2bCtjQTk0VDViN29aOUVobjlQNkpEQU5HNzE3aUZkaXlEVmRsQVdEQ0xEbjhXV011ZGxyejl4bDgyQ3JyR2RCZkdBNU9sQ1U1YUlocGJxSUpwM0psdEw3YitYeHBBLzd0S2xLamQxc1pmcGFvVHB6ZXR1UG8yaFBQZ0FhUlBCUWVUTldtOERJcGYrRE45RUIwdVpNSHEzbjBnaVdmdG9Cc3hBaTVadGViQnN6N2FXMG0wUzJrZjdnZUVZN0MybDE5UVcvZFQwZTF1THRZZmF2ZFJDOUxVSHB0YzlhRkJtS0ROd3I4eWVqSTZjV2hUMllkOHhHRDFIeHEzRkxUZm1tcmZ4a0w3cTNFUDZJRENoOFpQcG9ua0xjUzM3Y21hMndkWjRDaDIwUjFuWHRkUjVhSFFta2UxajIzWHF4Ky9NckJzWldhOTlkeDhkd2ZjZjJmc2FuczFDUjBiOFJ2WGxvR1g0YzJCNmc4TCtIQko1Tm9ad1FodGdIaTdWZThLbnhHWmJEQ0pESGNRNjFCL0RnV3RtZzl1SFp1L1RHZnpIK0FLRmZtUHNiZWZUVTlNeEZEblQyZy9PTFpUcjZ1Q2owUmwwV1J1VjJuaG10b2J2SUgwclVYc1M4cU0vYTVtZCtkWkFmMjhCUTVsZ093Ty95K2phUWFSNUEyUkRGR04yYy90VzhtZXVPWjYxRUcreitwbnplemg0TVN5OERRL3RtNmVsT2poWXloNU0vVm04VkdkTlhYVWdqMjJ0cDVFSGRkU2RCMkZGZkFEZmZ5QytDL3g3cHFuTTJvSWNWMTdKSjdsYktoTmdEQ1VXYnVpUHVXWm5IdGxEUkdQVUovSnV1VFdYYkEwZVAwaDJzejZSb2NqSkV0SjIxZy9oL3A3bkwwRmJDc29DYWtOTkdKOG4zeVBPYnFyWmt4N0x0OWd1UkdQbWRJNXR6OXpPT2IxR1pNOSsrQ2FOc0Qrd1ZDZVF2NUg5WXJTWGp1YURXRlB2dGd3Y2dkR1pKNmE0SS9ZTTlFRmRwUHVnVFlwNFpGVFFzdUhMUUJzT1V1aVhHdTF1bStxRU0vaUVycGVsTzJZdC9mZWZGL1h5b0hoSGNxYlFSeFcxekdpM2JzMTJMNjNiMTF2a2M3TStLcVcxdnJmc1FEM1hTK0RlSWJ1NVJYM012cmRzajNabVI0NjFSZmZKRUVjSFN3VHZrQzdMSkk0ZU9EbVkwMEIvcmVJMUhEU1ZvNjB5SDNQOHgva2l4VHFnM1hlTWYzTTVRT2hrcDBQL2orWGY0YVRBOVZGK1ltVEllT2RZWWkvSFp3MU1PUzNXKzN4ZUVDZDZZTnBYbWU2RGYyRkFaVGpQSFZ3OFZyMHdMUnorZ2tHZ29yaG5IR1NxQkl5TzNEUkUwTllVYXN5UmpSc09PZ1lraHVGZ295bnlqaGlCU05CaFF5RjNQS0d5Y0NFc1VDZ1pWQW55RFBHTVVHYkdVKzl5d3BpTVBpRGxBUTFCYnUzRHlkWll6NkZoMHRUa1FjdUVUcWszYUpxQkRPbzNFQnUyeS9ZTW1KMDdaS1F1bFc1WEVucytXcGM2QTl5YW9LQnE5MXFHZU8vQU9kZ2doRFNlQUtzemlTenhBZU1MTzB4RkVJUmJkMzl0K2pJeVdpQitrU0lVd2NFYTl0TUhYNDQxWlhUUUZsM1c2WGR1NittRE03NDVoOTdycDdjTE5zQUNuVmdaR3NWb0grN2J2VlR6UVZBS0Zwd01HREdPUm15SXZjNDlOWmhHZzNpcGRFRWxHRklvVWFqWW9NRUh0R0cvSjRtam5Za2NYeDRQakhPZkN6bWpka3pNZU5qSjR4VHdlMFNuS3FUSE9Sem4vVktSSVl3dFkwRU1MMlVVbTZMck1nYllnNmEwZG9ZNGFtb1BJRFU3Yzlmd1orQ2s4NWc3ZHJXQm9tZWN3ZkkzSE81UmNBVE54Nnpqd1pkOTlCczFacitFS0JCbHF2SVcwbHV0TVk0TWQzQXcybnZYRW1VUkttSkxuUURvQkVKOGFNaXBIYmdtd3U4Y0NqemlmRUlqbmF4Vm5HME5YNHUwSFo1YkdnN2FpQmErSUdPZS9wWVk3VG1vQ1ZROExSWE5OOXI3dGE1MEF4cW93ZmpKdjNYWjRPN0RlQUtkKzNkbDQvK01JQ0U3WmxXd2YrVHh4Ums0REgxOUVVZWVwdXpLNHhXMGU4UEpBckt2Y3FxalFESjAxT1hNOHVWMVdYRVF2S0wvYWFMc0wxVTV0c1k1dnVrOGlPK2cwd29OekltWUFIdXhjeWJFZ0VkeW5aVjFwWEh4OTFBbVQ5d2xWS2I1R0lQZUk2R1hIS2JoSE8vall2QWhwOHZhOGZoZ0JVY2JCUTV6WFBIQi9YcERvMnJVRmJpMjBENC92SmRHaVpYRE1pYjhQcDd4TUJLOHpLRSs1T2x4dS9RanNPek1jVUJzTkFIYUUvczhIN1BPUU9BY2VzbnJlOWd4azFCZ3dHZ0IxNEQwTVJ5a1VIWm9VTzUvdk5uVjRPNGJ4UE1EcE91UG9UUDFRVk5UV29mS21vanhnTDlwNXJ6TjRhak1ldy9ReUd0eXRHTzBzWk5OQW5vb0NDQ05rM0p3b24yMzJEbG9QUjlEaDVYVjB5UHdVZ2RheWdhZk5GV0R6cU9yaWZmT0VodXlycVhzbXpMZE0zR1U1a0dWOFNEVFZTMHlSRG1BY2gzcnR0eHUyRUxaWDNtSG80dEIwOGdZUjVYSXZ1a2lEdzVFUmpBSFdtZUNBeG5yaXB4aWROaFJwK1hKVW1kTm85MzA2dWdLeXFDbE1udlMxTmtoMTNOSWpuQndFeGt3QWFZcVJ5YmsvZUZrWi9xZ3JTdDdvS0hERVhEZ25uTUJXUjRIaU1hYTFMWnI1UUdNZ2hmM2gxeTIvd0dhcU9Odm85MktvTjN4bkoxUWRrNy9GRDhFczUybWxPVUdEWVNIUnc1UU5vWnUvb3NNYVdSSUJNblBSNzdOSTRsRkJBSkZnenhwK0k0WXFRL1llMWRHYSt6OU5tL05RSVllSlVKNklSaTc0SVdDTVlIR2t2NWdaVVpIM2tIbHJYUWduUFBJNUR6ZUxpKzR4cnRjMlQycUxTSk1COFVHUXVVMVNsZ2x5NDdGYlBTZzl5Z1RBVFhXZ09sUERwKzhnWUVaZXVkWTdWRnoyWGF0WW8xeUVUVWNOcGtvNUFCOUozbVRZN0J3RVFTVkVMamx5OWt5UU05alhaMDFwOE5CWjZuT24vVFJFZHkwK1FnNEhRY2FtZVNFRThHeFZBZTczQmthenloTTBHdjM4RGpvSkN1V3hwWnJpYk5RWll6aUU2ZkdKWUhTVEtZbm9ubFFlT0dvajd2V3NmT0NJcXVJUG9sM0NoWFFraktneDlNSUowak9NdTZyZERtRlRwb0l4cWJmYTVuam5DYld1aXF4eG5pOXNQM3pOUGM4L093cCtyalZPNGN1U25TSUlyVFErTkdWN3BNeGx0ZjhLYXVWSWVjTm44NC9XY08raHlQTmtqT2wrRWFST0N2VDFUazR2UWU1dkdDTmZ4S0J4S2NlMklpL2MrN2JlN0JVdWkxek9FZzFSVjVEaGFlTE1oVHVtQVloelhnREFOZHBMd2FIWlh2a2EzNHZScWNER1RhNHNWS3M4aGhhVzJlUUdlMHcxWlhlc1gxd3pURnpLdDZxOHJqV2xpRmVXNmFJTWlaaTZDeEFYcGdPb2ZMZkEwdVVyYXBzT3lPanc1ZmJtaXJsU3JlR0JoR1BJUDcwdXBHUncxYlFBdUgxblRtRzYwVEdYcDNNSUJraWNwMThPcUprOHIrVk5FMDV4bC9rRGtBMUhybFE5Wm1Cbk5Bem5xV3kzK25pVFhIV015cmN1Yi9mdGNTaGw5b3pCbksyaitPSjNjanc1OEFJN3AwN2o1NkRIbkVaeHdrMXpkanpoVXhUUnkxZG5RQm9jaUsza3pGMzdUWjFNem0zS21iTnBVOGtmRU5ObnVsaThETTFrM1VGYW5VckkrN2dSNlBkOVhYRlBQdDdLbGxQd3NtZSs5WmJCMHhNOFIxbnp1ZnJ5ODlTZG9XTGc4N1NzSmxIT0xUaWJoa2R1V21PWlhwMlZoclRjazBmN284Wkl5MzRSMElnakRzZ0YvUTh3ZWY0WFFTdkhzeTJCb0NjNzd5WGhwQ0w1ZVpTZ1JMaEppMmRYZE40OUpNdDcxTGJId0VqbUdlVzBqSXhUK1R3QmpnMFlXMlovSnYzMG5qSDRqdlN2Q1AwU2JVQk9mdENlVEJyWkVJZnBtc0xRQWwrSXBhUFlyb0dPbWVWVTJ2WWIxYkNnc3hlSEJ2WEZFY1o1UGVwRDlmUTJobllQV1JNWU96V1RSZk41QzhOVDkxSFNaN2pnRnhlOXF5MEdqcUU2NW1xVkVMZS94K1NIZmRuOHpCdk5lK0tNeVhrbWtINmszczE4N2c0NUR2N1NNT25aOHNxem0yZFU2MTFOcnhtVzI1YVVJdDNudjBtaDVYZ3R4b21RZnMzaUpidHVDNTBXc2xUbEFJY3hqSTlxZVJxVmtNUUVDZWFlbGVaazNYckdCaTNWcnNMVENkMDJEQkxmblo0Q0Iyalk2WFFVaXk1aFRpSDhGQUt6d3lKVlRBZXhMb3lvL0lsbG9hMTcyVW9aN0VObWtabkVtSDlnVHc1LzFUbytvRmEveU9jVTZpcjg2M3BBNERPRGhjUlBtY2tJU2RvQ1ZWbEJQdS9wbU9JdlFEU0gzeTM3cm1tdW1DWjdaeGxad0tRRFZDUFI2Q0pvUFQ5SU5HVWxnZHhSNThiblQrSlI5RUNWajhzd1lpOUtWUGNSOHMydHNMTkkvRFNOVUV2eWhEQkU5Ry9COFphUEErT01jcFBPaFBtMFJQT1dmbndyUTRXTmorVjVDb0VtbnBmTjNac3RLMjY1MHhvVTRzMDFlUy9GZk56UWZMY2duOHZ2WU5wQzNtNmZoV1hrRFlrYitkSVFabm1tR2YrZm90a0E5eWpJZmFXdFhhdm1ldUFMNkh6U1BZT1J6KzZvcTdzSWQrUE5SWHlQTkZablJtd3h0RHl0ZzdQNmFsQzcvYlRPZFp4NlJ3ZHJVMThQSGF2T01aNlpxekdqNjhYamEwT1VqdHVYSDl2NkVFUUpucmloY0huamYzbzdmTjhlRFpIdjNGQmsrVGhGd0NFdTJFWUpKc1FmQVo2WU05b2JudmorbEVIc1gyQlh5SHA4WE5hTCtEQkNja0xRZkZKa1g0ZjI1dXR2V2xjTjl3a2llTHJ0Mi9YcVdGdkFodmErclM0SU42YUtKMGZUdy9nNjkrNTBjZzRubW4zVFROTWc0UVVZQlJKOVQ4dUdsNlEyTTRHclhvWUJvK2VnOWJGWnVYanhQMHdzamQ2RW02dTRrUmY2NG05dVRKRC8rMjJaZGlKM21wY05OWmVZS0ZxaXZKd0Y0WGZBc2U1cEFOZG11eHpDck9mZ3NTN0xMM2F1R2hzYkZ3YjBiaG1JY1pEb0hWRUcyL3JBZHV4MGNZNG16Q040c2IxcjErWjRlRy9HLzhGTVhuWnVHajhWeGpaUWV4Nmp3bjhCMEhxSy9oM1U0L2lGTmlYY1JZbnR2K3E4UlVOajNZUWptMkNORTdzelp4QU5BQzZ1UVplbk9EWlNrOFYxMHZzNG1rT3k1R3ZLOC9aNzhteUd0ZU5ud3FFLzRTSU9BdytvZ3FYeituR0tXaVBxVGpCdzhkWllDcGVZSVU3OU1PUGkwWnM2bytQSWJDOEFHMjhIMW8ycXU3bzU3d0FrUXUvZzQ4OUp3ZzM5c2l6Z1lXUVNTdElyaDY5UUFmZXdkN0VrT2dpMjd6YWhNQ09mLzNwNjlYVEx2a1NydTBnYm55OW9PUEh5Y1l6RXpneTN1bjREeEJkcDhEQkYvUnk0NkxoMjc0Qlliaisvb1BCNVZRM2JJQm1aUVpKNkRjTVpWRmdLT1lhMXcwempaUFFiL3hBcUhKdEh3VnlVZVJlV3B2dFdhZ3BMVmQ2Q2gzSmQ1dld1UDkrbXZWUTlIaXF6cDUwVVU2V2krN1c5TTJ0TnA2NFduQ2YzSDAwdC9sM21SUWo5UkRNdTZiNDRIM3kraDZOaEVzZWNqRzhwVEpmNjFobHVjWm9rQm1kQVRDRE9UUWR2RS9ld0YraUtEdCtsekVuUFN6VzJiUjh5WnNPK3g2VGhoTkx3OG1SWUJsNlZudmFpY1UrZFNmUmU2V0FEL3F0T1BsREtnU3BUaytsY0k0blcxT1VNMHVFNmtSNkw0MWpvcG9tWElZQXhLdWRuNUwwUFdzTWR0cENlaThOSitUVTdONmJGcWJCUzNDRnZ3bVlrNDZuMEZHeVNVMXFKbG9QNjRyUWRaQXhLdlA4ektuOG9KbzZpdGFWU1d2VGwzMUVPOTdkbHBRdVJNU0UyT0pnM3FRMzVVd2ZIZzQ0RjBzN1ptZWU2VW8zd0RnZnVCWXFBM3FIbnFrZ1RwYUwxdnU3WWJPcnF2RnUrbkY1ZUZ6Y2U4enBESFVuaXptWmxENStYWk9tclE0QXBudVNFajhrdEl5ZnU1bzR4MnZ4Ui9GRGViOUZuTDdON2wyVmR2bFVSVWk3NUhRekxwM3V4UFhwVVJPTEcvOG96WkhuMUZWSGU4T3NENWRxVUxvR1JpQW5oRmJ5QVBxVVN6dXJ3SE9RUUt1OGo3bVpYS0p4aXZkajhvQWQ0elNPK2ZXOVlGeU9wcnY0NUJYdnYrVExxYVUweWY3ME9nWkt0Y1I0b2FZK3ByM2M1UFJVdFJsWFRlQS9BUHZ6L00rT0QrWFBUbE1uVGZzQnU1VmtYOW45YTVudEhQNkF1TVpINE8xRG1iZUdhNFN5Y0tuczcrbjRlakUyd3hPanpQUkhYU3dyOGVuME0zU1Y2RXIzVGxPNmdTVTZjSC8yZkZZSC9sL0JxelgvSHBmZ0x2SFBINVVWVTlEY1RGdUpPMVhEM2ZRTHNHNnplKzl4d2RFTTVVdTRiK3dlb1pJand6Y1JmNWppcUdtSmNtWjQ2Sm10Tkc4U0JiU00rMFZMeitYU0lseExRV2tkN0tIS09YSVRaOFZVWUt6Sm5Ia1pUanpYbUNvM2lmM1VUejR0dXRadDlpSDYzSW9UZGJUdlFCeE5oaFBtVko2NktmbGFvUHlKTE9pdUtCWWd1TG85bXkrZm9UMWFIc1BJM3lJOEJPY2F4YVVEMjVmSnh0SmhMOXJuQ2JRSDBGNUtUOU0yTG5QU3FXdmRvYmpySGlyNzZaTUQwS3hDTDY0WlRGd2J5ODhJaFZ1ejB6UmxLQ0Q5SXNxcDFwbUhFQTkzYXV2a0hod0p3ZitmMEcxWWxyQWhzcGZ0SVovdS9FSmV6VnFFLzllcHVvaTNTcHZ3Z1l6cHZxVGJjSW5RYVhtM1c2cHpWTHFFbm9FdWtnT3FuQXltY2xUSUdxOHFhNHJEY1dML2VQTk1VNWFJZDZTc1IxTFdBUWxqOUdKaUM5VGFVWCtwSFhZbUhLZm9zNzVzK2d4K3crRmVCbGQ1bVB0dm9HMHVqSXY4QTVReFMveVBwYktQalk2Vmg3SWZ4TDFyK1BLblAyeGY4L09kZ2F1OXUvVGx1S3BuOG5EemkzaERIOCtiNXZnTytuMkdDdmFtbVVXMU92S2NkWmYxMGRMdmJRMVJkZzJ2UW44NGhOcktENVFYcGJEeXliRk82aW4rSVB4dm9CK1VlZnNzRGREM1R1cHcxbDVkajJLclBlb1NlKyt6c1dhemM3RU1wb2Y5YW5ITXlmaEMrZEhVL3p4T1NpMEo4TnBtTWZRL05IV3l5UFdGYklXNk9nYzQ0UW10ODZrb0NjMlRpb2FHT0hyU2NkSVExcU9NZm1mZVUzVVIycTdQdmxjWkR4MnR0YXpJOE9kYnEzT0h2MjEzYjBnaXhyMmxUb0tYNmk5cUF6NmcwUG5kT1RJMzF6Rm1WdUdmT3J4dzZ6MWpmRFpKcGNydjdYM0w3TXlCQ1FyNzlkN2Z1OHMyVGdJNlIvZXdpV0JWTzRxUmUzSXhoOXgyb2UzMEw1M2pMMTBIaWczTlZHZ3pHQjNyQmI3VTZUa3RhRStKdlk0VVZIenZhdFZOWmM3SjFrQkpUKytlaVkvZ3VOYmZKU09SM1ZodWp3QlkvQlorY082bjd2ZzRoTkdldnlUbVFkdElZRDVIOG5MU3JJbHZWRnBKdkpSZlQra29yYjNmTHYxUlhOMDNpbS84UGVGSnIwUWI3SDdScExtWDJjT0YvUnZ5dG5Ga0ZMN3MraTFuRy92RTduaWhYVnlNeC9pZmN1dm51K0d1ZmFlMmpzOFhNRDdZbjQ5UFZPQ1NGcTEvcW90NHpmRVg0NnRYWkRocmk2aVRiS211dWRndDBsdTE4ZE5uWTFZdmovdlc4aFQyU3pGT2NMbXpXdjdtMlRnVmlTTU4vN2gvZFF1YTM2bytWVCtINldWeEhPaFBoZDk0djJyOWpjUloyQ3FVay95V3k5TC8rWGc4OWlYeEdjS1RMc3ByUzlrVFgzamVvZ200TDVSNXJIL0t5alpzVTJONlgydEt0MXNqMXc3THRndTBNWXJ6dm5TUFRYVnNmdnVjN2JicUlnNmxZV0pNNWIxcFplSGI2YkJuM1diZzU5bTRXWTEvc2V0OEVZKytDOVhSZm4yYnVhWTY3SnFxZUwrNS9kSXpkTEYxVUJmck9yKzlxU3N0b1BpOTlPVnJhMjVRSEt4Vkd3OUlsa3EzdFZUMlgyeWwrM1JTMTVadHFGTEt4bG0yQm9VdHVEc1pBL3p6Y2F6Yy9uNDVYSXhOd2ZOTHQvdWx2VVR5eU02cU1id0tQaUI5RHFFOHFQQk45ZnloL3IzY0RqYXppVlVVVDZEVTNkNHdhTjQyTGhxUEh1RDc3NkVmM2tiNnhnNlNLeWRNL0VxUHNPR0hiOUpvQWxBUGorRE9NZHBkSUltelVGZjJhMms4WVBwNjNLZlNEU3JGeWt5L2wwbWlDMHdmOVRmYm11TTdCL1ZuS3FvWGluNU1Dc2pnNy9iNEh2WFlNZHJkMkY2UVRIM2xIdmZnR2c5Y3N6TUQybkN3TmJ4M3pxM1hLL3A2MEZKUlZPdmZUMDF4bEVHRVlVU2dNbVZmVjB5MlpEM3ZXN2RveTExVXVWUDAwYVB2SCtsNzEvZW1iVGxkS3BNWUtodTJYOW1rVkZiMjZhbUpjMnVHYnFDcDk4NDA0SElRMHlNQlRLalFuK0JHbTAxNjRJdHpSL1B5emVFQVZXM2NMaXFCNkZLZncrN1dHdlpERkl5OEFRZkV2R3JmdzZXY1JabllMVk42WGZRZW16UjE4Y0ZaSElHUjlzdUM2ekk3QTdETXV0Vzh4bEtKR1M1eGYrY1VpdjlvUDVCc3FYUURiZEZmYThnUTVzclVLOVZLVEJDNjByOE5sNUc3U0Vrc1ZOVDNJZFp4OVVTb2lTQ1Fobk1mR2JYREFYYUFLcmc1b3pkYmRiOVNmbC9lQVRNYkpCWnFVekFCa25oRDFpSTVFMUdMTkdWZjNnTyt6d2lxSXNLbHVlZkF6SmUvYzNnZ3ZUaWc4VEdmbUJscmNPQ1NmUjRPVWpic2p5SmoyQS9obW94ZzdrT241NW05VGlkcTNsTU5KUUVzRlpCS1lpODF4bXNJU3pwVmFMa21VWHFkTzY5WVZ3WG5GWHdjNjRWQlcxSVV6Z2ZxLzdIR2ZGVnE2VUI2QnBiNXRoZ0h5ejNTdHNJMVVPbW41aG9pUVBLSUdHZU9wbW9BUHRNOFZFbVRhYmhIWldwa1hNNHpvbjlER1RXWGJjZlJWU2pYTEZkWHVnZHJ5TXV6dkF4N3pDaXNVdnNKaE52UkJPNzN1eTlrekNsMHhDQlBxY25QVExWSnNaYWJHOGRRd0FFWkFzcTlZM1FHelNuYUZ3dFlVRDR2QmsrNkNDQmROWTMyaDFnYVc2R3V6RUlKS3RWQVBtanFIWVE3bFVhemphNE9kb2h1Y0FzT0t2K2RKV2xSb1pIZWJwSUltbXhmMUhJckNwNlg2VjZSRW5OZUZwVGxlbEZWeWJkN3lHVTdhVWNDOVFJMEFOMmx2d2ZhVFFMc1JkOGpoMnhlTHB1WnVwaHlzZ3lTSzhPaTdMamEzNm52WUhuYnkyaXZ5THkrZy9hSUxBS1dVY0dIcUZROTF6ZkgrODZ1blZ0Y3ZWbXNiVGdoQnJjVVZYbDIvb2gxMmd4WXd3cU91VG9LMGkrdGhQTWp2U0VaWFVkcHRLelRTcVhVTEZ3WWpnWFcwVFV3Y08vbXJVM1FIcUlhaUJEcjBtNVJoN0RvZS9pQWVJLzc1REs5Um5GRjNacXhEYm8xU1NXY3pHVjZGYm11MlVSMFVzWmREdGZ0b2g4U21Sb3UxVHRuZ3ZOMzJmbU90VzZvMjYraW55M2FOOVJMdHl3RGM1M0lHSiswM3hDRUhlbVhCMThPTk5XZG9ZckVZVCtWaHZPVTFtTWcrVUh5aENIL2YxNVFwNjBrTXpqNXdjQ0o4dG9aV0d0YjRtQittcFJhMStSVnEyaFBNSzVRbmNQaTJId2xtVjZXWjdUdjY3REw5Tk9hSEtaRmtoT3JEekFPVUJzTGxuNjZPVzdZUGs5NS85WWpOSURwTmU4elZ2UWxQYktXaWNpMURqa3dOTTN5QWJRaitQZHFhWm9iRjlzZFdHNGl2TitTY1dtdjIyTjhjYTZOeVZRVGwxczZGSG5oNmgxVGM5V2svZVpjWXp3SWwxOXViay9XZVZYcml2TFdVS2lIWU81bkZEb0kycEM2MG0wdmxYMmtrYnFpNlhEZ1dlbzk3b1dHZFJuM0hPbWh0aHhydWU5UTdpMTVueUpkTEk3U1pmdWhrRW1MbkwrMkpyUVpFVzNzZ2VFVmREQjd1b015UFlPMm5uM1RRcFdxa2pqQWgrQ3QxZ2QxMkRXbWk2NzFPR3laVTc5UDZUK2kvR08yWGZmdTZhRnRkdVNreks4YXk1K1ZaOC8yY2oyNVI2UUtIRHI5dUUxVlVXTlZmTGZvZTFaN2xCazRNTUhRM010YkJrMkd0RTl2OTBsamVLOVVKOGJ4ODZkcSt3MXFhOVRYSk9VNFlpdkNYOWptaE1DTDljMmNkNzZaOGZXMjNEVXoxSitkOUFFczJtT3dOVlJsVzdtdTNZZWRGVFZSREk3cld1UXd0U0sxOVdEMWVNRjJrS2VSYW0zSk8rWTcxTFlQWXVZc2Fqc3E2MkJyc01UY1J5YnoxOXM2OThxK3MxUkJ0Yzg5b3RQQ1BxdkkwSklQZjN1aW5SQ3ZMK1liVFYzSDBuQmUySE80dlZFT0c5TW1xZHlPaWZSTGxidHdEckp2eUxlNGZVbjhBUEVSMUMxUUZ4YXl1YkxHV2hxdXFkZXQ3WnZNOUhzTTh2clhjbi9SSW5FVjZTVHNEOVg1blJQU1Q1bnp3MGxkbmVUMVBVMlpvL29uNUk4ekNhTjF2aWpwcVY3NDVIN0xOYUV2UEZ4enZxbWhqSGJJVDBkOGVFOWh3UFlUbG9jTS9FMVVVNzFzajVyYzcwT1h0Rm9pZElUYXZ2VmlLTGNscEU4SS9BVmZmR0Q2MW41QWJjalVnVXZ0L1pvMmZrNk43WkxiRVpPaWRvdXBkOEkyeXJLenJ1cE5LbXNQSWVtRm03YytSSGFtNFg4b2FodDN6OXBLWEtjQkV1Z2o5NWVjSGVtN0dlM01VUzZoVSttR2VPNklXdVlIMGtVYjJMaHFMcktHTzhkc280N2JMdkdhWFUzczdTem90ZVE5RSs0ZFErd1JqeEo2Y0lOTWc1S3NJeDhnOU5ZWXBiM3czZGZ6M2pVNEdsVDJQSXBtaUp3MVY5SGFqQVhmdmtPZGZYR1V6T1FzNTRIRHBkZ3Y0dlZ5eUg3TFJ5aHFJaVFvZXBiRFJMMEQ5UVpIT0tIbklONDQ4NXZ1RjBra1I0a2NiQ2M3NVhKTksvSHhCcEZrdWZldnVicXlnMUlVZXVkWVk0MTJYaTdaUmpzdmJ3NUZHOGVKMnRiMEJnUFR0N2JTemV4bTBybERsYlBNbm5uSGJtcVlqRkZUSlJ6eExGbXA3RTBYVWxCb0Q4a2IwTjR6QjAyZFF3czZRTjFrUy92S1ZDM0Q3K0U4bmpTY1krdTIxRXlUd2c3WHRWUVFiYWFTMkV0MGRkNHNOL3JTYU9WcVJqU2hPRHJrcVZnWjZYK2l6a01jSGVNak5FeEVMVnlxczZtbXJuTWNuSlhLNGZIMFUyb3FpdGZHbHgwVWFVRVBrM2lwekRZMGduaExwSGJSRlpvZWZmYTlXNjdicy9STjh0YlIwYWhaK1NhTlNwcFNrYmJ6cFJ5QkxhZDllUFVwTXp3T3praXI4YzVMWnpvWFYwZWl3NVU5bkI3dElFeWZFNXA1cGpNdmtWc3ViZkthUis1dW1HN0paUSsyNnBtaHNjcGRZUGhlTy9VZTE3MDYyT1hWNXYyVEhSd0tlVkt4T21vNk4xUmhydXMvVk81WXozYllTTFZGSHRFcGVmQ01qQmhPdG9iWElqMS9IaEp6akRxZ2U3ZlFLMEhSQTlxcmpHL21tWGN0T2QzeGdvd0w0Qnc3bzcyUGxwMzFlK21tbDVtaTZ4cUZONVR2SnpycE9CUmVhdEV3RTBmeHA4UCttcVErb0wybTlGTGN3RkdjYUR5cXpmSnRLZm0zeDI3c3dIeHFSWmJvbkJGNWd4NHUzd0M1d0FzZldlVXMvVEZKblgzS3ZiWmplMDFUZ2F2N1hHbUdldXhXa3JxR2xEVU5CNnZyY0pSV1BZNUk5NGozYkRlVk9pdTJvbWZ3ZDdYZUlzSkRZWW5SMnlhSUpjbEVrWEtQQ04rV29pdnlnZk9LZUx6VDc2bk82ZkVsUVUxSEN2b3gxci9oK3dvTVg2SVMzMEpQR2xuRm1kSGVBOXgvRGZGd1hIVDhvWDh2YktsSHRibTk5WFlPVG1rMnZZcm54UFhWSzNES1dyYkZTV2NoNndpdW1TNyt4NkpaL0xoV0d6UjFmR3IwdEN3aVdtdm1OZ0RQUXBIVnUzTEVDc25rMjF5dXNGNUFVUkoyNUp0MWhSN1lFN3diZXNJSXZRUGNkSmYxeUtqM2NHS3YwMXF2RkozS01EY1ZvUTczeUFaMmwyM0hJVkVvYUZOdW9iMTQzNW9wbExic0JiUzN1d0RkcElGUG5kQXB5eWNTeFVhMGhicXB5RDdrVVV2OFFIa2p0NnZMSGlYU2lSMkoyc1Fwam5JL09MY0YzMGI1eWVkdzRFaCszN2tkenpOZGFlTE9POUNlaFBacys4RlpqdmFPSkE1TVZleEhrdGozbHNOMVJIUnQzandacDJHSDc4bnBZNmlMbzBOZW1veDZFdTdCSjA4aStyZ0tiLzFwTEVndGZ4VHJ5cjJENkFUNUFBT1N5dFVIMHlkblozNEowUWtjT2FIME1PN2c5eVBQUVAzbW9JeDF0NVlLNmJUWFd2cDdRR1VYNnZUVFFSa09MWG9qVVI0ZEV2T2JpWFowamFpWDNGT0k4RXIycExpSjYxbGVJeDJBT2pIeWJpMXhGQm5CblNONU85enhpN3N4aU4rWHFZZitHNUgzYXVUenNXYkE5YkE4NzFuR2RwSjRnUk9mY0MzeDRTbFd4LzJVYjBoRURodEZkNHN2QnB1NFZzYXI5Y0l4MzVHa2tGblQ2RXdBYm1INGdBTVRZM3dKR3VuemV2UUNMMlp1UGtoUkRSUTFOZFVsUWFJdTQ2clVISTdnSUJmOERsVXI1RWtpUjh5WWNuQ0VEUnprRjJiQXVXbUExaXNPTHVzTzZtdlp3WU5rMldwQmszN3BQemlhNnJyTHpqeTJGd01UQjlsa1U4SXNZa28remxaV2gxS01tcVJSZGxuUWdCVlNOKytzeWdGOVhSQUUvUVpoNVhvaDIrTjdSd0tKeFNaLzBERW1Jc2xlUmNFbzFrUW1lRGlKTHlhcEFacHk2SEIzVGlvUHk1ZkNITWZQY29FdkdTSnUwQmw0cUxrWUptZXZuSmFpM0RURUI2Q2NxY2Q5Zy9Bd3lqVDJNQnhuQTRhU3g0WVlKR0MyWXFDTm1oNmx1WWtJUmV5RTlGZVhDRDZidFhQazdXVHhlcnpLUlpjMGxNQ1kwTGlhTWE5TTZrcGVmdzNka09xKzhIdlB6WU1hdGJVNmhhdFlPdzk1YnNLMXVhWnYxcTZCT3h5cHdGbjBpOGI0ck9XWCtuMnJvMldDczV4R2F3OC83MU9jRE5VUGwrMVJvaW43cDZVNm83SUVpdUdXRVVDYTNBT283aXlsRzVrRkxSd1BNRllTWHA0L29HY3V6OHl6UGFzSkN6ajBWUW5JRnBtb3pqVEFNaGZDYTVZT2w0dk0wWDVLRGh1cWg5c2tGRVVENUpyWDk1amtJRTliOUVrVEt1aUtQNlNmUGc1UW0ydzROcHpEYWtOenR4OFc5d2QwQ1gydm96K0lqenk3K1JnK3FnbHorWnpueXhFdTBZMnU1N2k4b0M0S1BsVEs4VmxPQXVBUHFNa0ZvMXAra1NnZi9pdmpISnBYeER4cEdYNlNvdkFlY1YwSjd2ZVFwNkVwakZ4TTd6aTg1eDgrTUEzSGduVkoxM0k4VzlCcDN1b2N3ZUhoRU1FOFpHVWJwVXN1VTlwRFlWdDNxbmF0MjJ6dVFEbENXaXg3Uzc1WlgxY2F5WXN2K0RKZzl2dHlFQitZaTJJdkpPL21Xem5FV3NMeGU4NmM5MlVmbWFEWndJVGZxa1BwWjJtTVdpMjdoamVBYTI4aU0xNDlnMGJLQ1JDc0xjTlVVWi9BTDBQM001b2s0QmVYdzdya1FEQ3Zlc2hEaDZYa1JPNXd1RWdnUEthcmNPSXJwQ2ZKNjlLeE9UMTFLNkttcU84S1BxTUhNbjBVNm1FeTFKM2xxTXQwYm5pSHFoK1dxS29CdDhsZjRzdGY3eGNMYXZLakl3QVBtc1FzL1piQzBybTh5MXR4bzcxZ0w5aW1OQ2lscExyLzJUVXc3NVZvOUhnbEI3c1d5Yjl4eU9XTUJ3dlp4cU9ETkpxQlpXY0N1SERtQ2RySXF6Mjg0M3ZJSk9TaU1PY1UyWm1rQXMzcmgvVEFqOTVId2xkdjlEMXRMR2UwOHJaVWVZQU85NHhBZG8wUnJxNUQxZXg4ZzBXdmVva2ZFeG9PN3NxMjdqcGZFN2JKNlgweWZ4V05raXFWdFNOUkdlUDFROVJzVUhXY3laaFV3bVluOXRkemNVaW5zMGVWSjdlTGtpekNvUmJrRW1xaW5Ob0w2UytqVGR5TmJJNHVzME5oVWl5N0lIK2pwcmcyaXorK0FxYUdUdU9rcHNxbGMvdjBJWjYybXB0Yk5XNCtsdGFtK2FDdExRWlBwdC9MZFVzNU1mdlBySStsdFRQV3Q3WlUwZzNOcTkwblV4dkdvVHJzd3Y5R24xdEphS2d6NnhZZjkzRjh5TXdMM2Y4bkhWMUkydC9ySCs5MnhsKzRmNVlJRWsyT3RvWmYyVCtjeEJ6TUkwT1JkWFEwNi9VOVdaNS9SRWVIWk0yMThuS1JtRmJXcTlPSmlGZWxNWnJQb1ZjT1BKdEVqNnA4ZGdWTVpSNG5WYS9TY0U3dCtPZ1oyeVExbEZGcUthUDRBZmtIZkxKODBlMUFvbng2M0ZZdWZDNlNUSTc4S0tyYlhpeDdUaVRUdjZTbzRHdzg4TGJ4d0NWK3FJZDhDMndUMHlPRWsvN0NNd1VERko0YW4vVmNtNHlHbXdwN1VmTGVjVW44alB4TXo3WFQ4REhHSFE2WE1WVldML1dIcGxubzBNUjRxNDFTRVpqallYeWxocGtOdktVeTI5QWpGY2dQUmpzQmhyZkQ4eU85TVd1U1pzSDUvWXRZWnVPWUU3bDNzWlNxVURuU3pmRmQ0bDlDTHlXZENlU0hlM1RCS2RVMTYvcWtIT2JZaWRxbytOaUpma2RwTGZkdDFvVmZ3UjF2dG93QUo0c1hzak9ubVRPU2d4bS9oRFFGWi9Wa3BkTE5xeXZpWVNyd3ZET0tiaGgvQ3lWMkt1Z0l2OUw0dUhRc0J1MTlwa3FPbHlmUCs1Sy8xSVE5U1p2UjQxSFBtOW5XQ0RSZ0J2T0RkSk5mTlJ1WTJlQ0J1YTRDUW9iN0Nvbnl1bm90eFh6TFh2bExEa2xRb2tETmdYRXEzVXkya0tJMTFXMXFTdmVBc1RFSWw2cUdydHJXMVR0ODdmQ2lWRXFYWHhkUlcwcVgzNDdLbDVtaFNDVjl4bDFLUksrakxsbWZMeXpwNkpkVG5jdmxDdHRiYi9BQXVkSHN6RjFyRENsanROWWdubEFLOFdodEtDQ0Zrcy8wUjdpdm9UaUNPNHlqeGtoSzRPdVZaWEtZOW9Xa3RwWEtWVGpKV3FTYlVjMU1rMU1tdUNWOVVKUVlUVXRwMk5paXh0ZUthN2dNQzhQdHNXbDFWRnEvSzVXZm9ER2ptcWdiVnk1SFNnK3B4U3ViYlRtRDQrZUhaOFBKdVBEMDhoSzZTQm9TQy9oRXRKVktIcXFCOE9FRVNBdkpjaVN5Umc0bitiS3NvdmNOZmxZa3RVZyszanNvRWVweFdCTkZabE1WMFdFV2lwUjRTMldlNkFyU1VBU0dkZkdNYW55djVXcGlLNEtXQmg1SFB1RFVVaVkxdGVpVm1YK1AwaCtIeFRjNGpWYk9ESCtVb1hLakkrbVJkVkg4TXc5VzYwcVM2dkRObFFMUld3VXBEcVNoaXhOYm1Ebnp2UjI2MEZvQ3VDU21jZ2hiSkRMVTBlYXdtNmRKNHlqbk9ucFdnMWUwNWp1R3AzSTZycVJUb3lnMFdkZkpNa29Ta2VhMGRDbmw5a3Q3V1p2RWRrSm04ZFpqUlc3aFEvaEtLVEJmYm9ibGZ2VndtcGI1cnZQb1BKdGM5a0FTQjQ5YXFIeTV3Sms4eXBXN1BGOHlVOUNzNlZ1QVdOdTFLZHNRdHhRZno5TnVrU1NodCtWdTJjS3BLd1VybFVBY0wyY3B5VXd1d2F0WUIwN3p4dVY4MUtySHB5ejBWdHpoUE5IVVNhQXBrTjdaVzIwTFdWRzhtMXZMbmlZQ1gvTmxkSTBQazJxOE5id0JselNLRWpETFY4d1VucWZIbHliVVJkN3JUakhLOG9ERjJleXpscGUxSUY3UEt1WEUxVEdaeXhzWlQ2dmVJeU9sT3VWNVNiSlVEYjJVYVRPWFgweHBKNEdYSm4za2RnaWJNSExySFNuaHJIMmZLK25na2hxa0lLRTJTay9LY1FYMUVyUkU1NkxwOTVLaUZJVERPM05SS0w2K0JNay83Z2JnWE1ZeGRNMWMvSmxmOWtuNHVxWk10WXhERkExQUoxTHNPRFdsWDRWK2laNHJSZWRsTko4Y0JqMFo1ckpUaGphZXQ2YnhYUmFCSHBoWjZRSThLUnZReTNRY3plOWwwamh5dFlWRjc3bkhNL3F6cm5Relc4ekhkeWwrUGdBMjlHVnhWMWFIRkhmRnhyQ2ZURlg0dkZWOFIvd0dkTWUrNkFKajhlNDJoeHluKzlVVXYrRnZUMTdBNS9XZG1rN0Y3MDhXQUpCNWgwZXVwY1NYOXRWYzdIVnNQQ1l0bEVuNXpEbWhET01uYjFDa1NhSTBqNi80VmhKeWw4aVpGNHlZR1h2THl0dHRTd2VSaTI0V0lidE5idWdvM1JkQ3Yya2N2Y3VpRDNaNkZqOTcxOFRwK2JsN0pPcmVKOWRKL1BoeDBmRDF3SHUwNDZSeDNiaTh2RndGL3k0czBHMFMxd0srM3VWdHpTM0JxNkNBNkZwQVArdHA0b1liNzRBd2Q3WCtFR093VnNIYUM2eHJZVWp1R1FtQnZRcm9QUnpYcTBBUUlMelhBbVFPUE4vbHh0WXQrS0M0M3laR0x3cUNhd1AvS25iZjBqc3dMcU1RZUdaMkxheHRPOEt2a0J0dzRIK2lUZmdFZ1lpendMd01JenlROEhtVEJ2WXYrTVlSZkFrSi9zY3EyS1RBeGpOZENucmtpZWhPbG12aDExVWRCbGVOcjNoQ0NndnpaaExuVDdmMnhvQlBnQmNuRjhKT1QwejNhOTBNdGNNVk44RzhhRFJtN1RXRDZsRkVLbVJPai9vL1F3c0RMNEQwLzcrV0pFSmd6KzFITkJkRjhZazF3dGRxeVAzb2d1TFVRQnRCaUE1L3V1RHVRTUpMd04rditPdVFWbzNpSVNJVDhnWWlVZmp3WDdpRjUvQXhscW4wVVMyRS96ZVp2SHFqMHpQOC9qZHZ4RzdqSlhabEgvRER2M3NYL2wwWUFsc1Awa2dJYk51S2hjUzFZeHVqVWZBQ3dkN2FtMHhnTktVQTFlVFZYeWYwSER1NUVOTEkwaFA3UW9qZ2ZsMElGb0wxTDVTczVzYlcwWUQvWWtJNFU1cis3MlRNUHlwcWo4cFl1c3ovMjFMMnpEMzlYOGpqZi9tR2tqWCt6ZnZKMzJMT2IycnhyTTQ0cDl2NmhieFZ1NmNZWEhiamprSWFSN2FKdm9SYmNpM2dXK3JndjlsNzc1REdxcm40YnRXNFdCMjcrbzZvczBqZjZMNmQyQnRLTUpmQ2R3d2tNWE12aEkzOUxmVTJ0blV0Skp2VS9sRjZyVEJnbjN1ejRuVTk5NEY1L0swd1RhSTBxY0M4MHplQkZ6Z1h3dmtiZGlId0d5WUZjYUlIcG4waFBNVmg4RmxQM0d2aFA2NXk1REljZGtXc2lkVXFIM2kxZ2tNVEtQNERRZXFFZFA1cjRYY003dmZ2bDhMYm40UzVIVmoySmhiQ3dCWk0xd09XRU5rYmd2WXJvUjhJOW1ZVGJnVFgzdGhDbklSUkxPZ0FGTnNTaDFDUmV2Q0xmU0o0Y0J5UUNkL1NNTEV0UVE4c0lkTGoyTGFFTUxnU2Zucjc0MGN4OXl1TVdPSDZGK0dxMlA4cjhpdjNwaDNvQnJDdFd6dURiMGNiTDBqbzUxZmx1MG1GVmVNdGVYL1Z5SWRoQml2dXc0U0RPWFlpdklaL3NEQlVhQVFLT05PMDQ1aGNhYnBxQ0w4THhPOFdMTTlNM2dncjVxSk5abUk0cGZjb0JHRWl2SVpiTE1YQ3F1SHIwYXJCUXZLR2UxOFFIblVQQ0t0RzR0cEM1ZDVRd1UvalJJanRSRUE4eGNGMXhTd3VDUVU5RUVJa3dVb0EyWUhGL1h1akI0NHR2SHFFYkF5UkFtMUtZY1hjRDdwcUNDdHlkV2hwS0tHNnVoaDRwcjFxQ0s4dHo2R0RvaEhaQlpkWFROYjhHbTN1WXhuZnpMcXUvaEZqREJpMm9LTnhJU3JSTE9VeHk4c1V5RUpQd0ZXQmlxNE9rakt6eEdRRE5XVkR1SG9ELzcvODBjc1hZNFpCb25zQjVwNGdEQzV0UDBveUFjOFRIMTFoM1JyTHY1VC8vU3JTazhUZUJESGNhUXZSTnJmUkoxR0NCQWFrS0VoYlhyRFZnUWRaSEEwSVRlZ0FJaXhCd3NLTGhTQXNCRE9rUng5YXZZS1hDTHFqZTBHY2xFVUNvY01jd0I4L3ZuOFhYdjAzQkJSaWFXNDc5djRPalhFbHJCcUlFcjkvNXhiSVFkb1hmQzlPc2dpS255aTU5QUxJN2JHZ0V6bVhoT0dGc0hNOTB4VTI5bU1hMjdIZ0pWZkNZdTFGRWJUL0lmZGhPU2VZWVFvc1lxMExYaElMdFBWSFdhWVZtTVRZTlpNYVJtTkZEUkdrcFQya0VvOXVFU3NCVncxczlqU0kzS0pLQVpKWm9SWnFKRlNGYmNPTjhOcitsa3RTNk84SUt4SVdYRFhlRUtLdnZzRmVnb3ZlQyt3QzRoeThHaGJIV3dsRkY0dW9RcTNCSDZ0SU8wM1NwNURMVEZMQ0w1b0phaDUrN3RKYlpQYzVOY0dnRytpR0Rlb3dUZkhGQjBpckc0RHc2K294M0ZZV0kyUmlpRmtvZTF3OUpoRFRnVGMydWdmYnltL1ZqdXV3alc3WXhrUUVUWmJLQzdYczVqMVdlZTBWUVE3a1Jqcm9Md0xhWjVZRlM3eklpTkQ4SzRhalk0clMycFhqS1FuWXRRUC9VYUtvNDdoejZJRnFncnI5Z245L2d3R0ZrdHdMam9IOWltRlJTbGZuY25CcElLUlNlTm9Vc0oxZGE1MmN0bC95c1pGUGd2eXhGemdiOFAxNit4VS80NXdQUmtCL2Nhbk5TUVV3bzFVZ1RpOEVJMDFJdkVZWGl0K2hETGJCSXl0K3FWY0Q2ZXZLSTlQVFhiekVoQTBGbnBNSXI0RWQwRDE3MzNranZONFV4UDdici8xTDdiKy8vcjVhWGYxNmVmWDE5OHZWNnVvM2JvTmpWMjkzMzhlcHo3S0ZuYk1DK3lPeitYVmVNZnkvZXRRNkd6MUlvQk1HR1lENmtSaHQ5QU5oMVNBV1ByUU9DRFhRMlhKL2paMkN1c2pQWTR0b04vcHl4VHZEM2c3cm9CVy9DM0NiVWpJMEd2QjM3QTR3cUNpK1ppeVAyaEVxOG9HTXVMYXpXUGhkU01KSkhBYTFJL1AwWGpzNCtab2k3eFNjaFRtRVEzVDFBMkpyS3JlVEs1YlVTWUJwelhkMWFQWVhLUGVRb2tVVEh0ZmVjQzU3RStpYkxLY2lJbTFaQ2NUWUZXOXExMSt5ek5aMmRpRzhvb0xqK3BkOGR2SlRYUE14K2tyNDhTUEgwT3ZuSFRoSTBtc0lVejRYQi9ZcFNNOVRDNWI5NkFVOEQ1VjBQN2t4UDNlSDZoeUpWNXNRMkl6REZPNENGTzhRVmczYjhwS1EvSDNyMlR2OGU0MXE1QjBMNGhtK3FmeUU5dzdQK0laSW9oekdYNkRXTWZXaytPVjE1SmxyL2lOaDFVaGpDbDVPbzc5akdvTTROVU0vMHJHaGVKYkN6WjJqZkZaMlArck9nZ215cjFuVEdobzNRU2lRSWM1UjhIOXoySXdKRXpKeThuOXQ2T3l2aTV4eEV2VzVsOHNDODduM3FmUTcraDZCQVVjckExN3lNaDdzcW5GZEJLTWg4cUNkdkVHL3Vra1N4ZGR2MzY1VHc5NEVOaVFDSWwydTRxMjVhcFNtUWhqblo2b0tiY1R4ckJBaWRFeWVjTUljMmNBbFlYNHA2RkVFUEJNTHRndmhwL0xqalIyRk1SUWxIdHdneDA3S0w0RFFxWDlnNzIzelFzQUhRbFhBb1h5cWhac0tyaGNDWGdNQS8wSVprTHAzOE9uWTZYY2dHNTErUXpmaFg5NytKYWlrNklJaXZCWmRWTFpYMEFVNXVvcWl4b1d3YWxRQlFUOFgwMlBPUGg2emxhRWhES1dZY0ZYd0RZNWt1Q0d3WW1Hajd4aDdrNGo0QzZScjRpVGMyT2owRTJrdGRQWjVoVVJNS1phUnE4amNNR25VSzBGc0ZLRDRML1NnNk90MXlnN2FLMnNVd3loQ3RLdEdHRnppME1wbGxHNGN1MFpQRm5FNE9BS2FLcmRxaW9CRHpXZVZTQndUUGJUM3VwbUFURml0eUZpclZRTzZDUEMvZU1nVjNCZ25USVIvWEgxb2ZpTkdDWjYvYnJJNjV4YzVCaEI0TzRmNzE2KzFLM3psSmJhUDdJM0hUZWhqeXhSOWNSd1psWkFySG9ObzhPTXIxNFhKNHROTXdLa0R4OWQzeEovUE45Njd3Qk1pUXhCRFg3Y0RyL1NOazBmRFZvMUlUMXhvMERDQS9mb1A2MnMrdXdjdEZVU3hkRUcxbzNMVVJFNFZFV1BSc0NEaktPVU1seUZmYWVQVWpraTNpaGsyQzh6TG5SZFk0YTV1V1B6azJTR3IwR0J3VDM1WWkvZjZYNzNIQXZ0Y2RPVVY0bXZodGFuN05qRDFHUE9xOEx1UUJvbVhRSlB3ZFJwNDMzaXFxU1hpUHhoOEtVUUlqWmZYSHgwY0M2NGpLdUQ5OHlzYWJDWVBuejFIWU1qK0gzRkI3WEEvNFZpdWNMV0RadWhyNHBrZEdmYUY2NjA5ZFJHT0hRVFJkVDdIdGN4cERnTDk2STVoL2tRK01oNzc2TEVHdEw2dmhGZFg2SFRodU9DQXIwR05rUWJySU53RkFqNDh5YVVHUWVTYlB4ZXF5N0hIc1NzL0VzTkdPWm53Y2dYRFVrZ1FnZ0QwSEJMT3FpSDg5bCsvL3R2bC8vLzFuNjkrUXc1Z2tDQXRvaGNHUWlZOHpLZFFGUlRmVkRiUy9sWU0vVzgvVWVsUVFkMjEwTjg0b1REOG1JZTRvRmI1dDUvZ24vK2ZrTVpvVy9GaER6bkxPclcxenlJdWx5eEgwWmFUVUV3aWhuanJvVVFtWGl6eURSRktJSjFXOWVyemUwQThmTG9WVjJSRVZyQy85Z0xMM2hjb1pGN2hOdXBTdnp3MEwzdFhQMzM5aWQydTMvUkE2SCtXQlBRWlV0cU5WZU8zUHcwb1hmQnhPSXMzT0REN2w5cFBYK0dmR053U3RKQzQ0SWRDbkpxdW9NZkN3alkzOXFsVDJicElCZFUyZjJKck1mUVFINlpyV3luQTlwT1Zic2haRHJTcVBOL1d3Z0EvOGZVZzFjRUNtdHhvRll3OWkzNG9uUkNiT0JjMXJ0TE1Ld3c5TWhEckpOSmZ1RlYwcW1ONzlSclo1NzliZHBDOUtXMFNmQUNKQ1Q3N0E2S25ER0tCNUpOZzhxL3gxTDlhN1g3Nno0dTNYLy81V3Znbjg2ODMzOS85NEdGLzlMYTJZRzVDSXB2anZ3RDhnaXhPZ3MrL3htRjZ0YkwrK1hxMXVvTC9mZk9mdjdwKy9QVk5SZXJTNzNQbWFMbWRwdjhYd0Y5UU1nYy9EdEp5WlA3d1pRalZHRjVTZFJQK3VWcnQzbGJWQlJ4Q09JU0JqWHpFNTVXOUVhS0RGd0lBeDFyNEtJMENjRXdOWHhYZk1LWThITmJXZ3pPTmdrcVN4L2s4ZmRTSU9DUHo0N21WMVNaMTRKMHNNaCtPV0tkSGtqb0lnVmJ0NWJNcDZWVk9Ta3dDQm1OWm5HRlVJR1F5bGtRZEdwKzNsOTcrSkdEcmQrZnFTVzVRb0NURldEQjBjeTNzdk1RVmRDRUoxM1p3QWVmRGNVWVVMUkYySkhzaHlKQVJoNzRyZS92YzRYek8yd3lYbk1FM3grbnRRbmlGcFQ3MEZQT053WWR5S0lKTWRVTHV2NlFCQ3duWjJPZk9taWxCb3VCM3NZby9ycmFPZWhPeERWQVNEQmZnWWM2cHdvM0FNRTdPbUM4M2lrc1pldjBvK2t4VFQyNXlxekVXOUkwdDJIc0lqSmVRcER3ZDVlam9WaGdsdGtVVFZnUVE0anlYV0lnMjl0WUwwMWl3ZzJUajJYRWxsNlhJZnFnZW41ZFB4cm1UVlhxR2o4NVcwWWF3QjZ5NVRZZDRoYjVjbXdGWDRKMDVNRUFuZ1AvNGh2T0xFa0VYUHM0V0FrckZnTFJJNXo2VkFVVjhmRExlaWhiUWNUWThuaExOQlUxMStzcHExWUFUMC93TDRUSGNVSDc4ajFpQXJoRTlFemlablBRS09lWjFHVUtzY0NyaWJrUThNYit3VzVKSDNQTGpmengrU1lRVWpvaHVvWlAyMFBjU1NCczUzVm80ZG9rRnFCN25KaEdxalVoY0pDckxaRkpPaTBBek15dzJKejZKNG5xSmpTVjd4VGdzSk0reHJ3ZEFOOWRFTDJCajlqWEJTZUd0L01UNExQaWZiOTZja2ZaSTlDQ2VaMDRpU1BUZk0xNVNRSEdxNVBHZ1hITFVyTEg2a0YzQ2FmdzhoNEI2b2NkdEFQWEZ5Nmk5b29lWnp6aVhwUlFUS1BOR05DckpraDUzSnBSL3paNjRzUW45ZFJramhVUTdraXRTSkNvUWhxMmUvaktIYjkrLzgvRGhxb0lpQzdINk1TVml1NW9IekRCV0pVYjlwb2hBLzdFY0R6U2NGd1o1TGNTblRlVHFBUXNXdXlOY1NrYzVhZmVDaVI3enZJOVA0S242NU5JZStJaHRkVWI4QzdJc25rbXFFd1RMamhNdnFLeWN5Y0FxNVR6Z2N6bVNnRkxkTVB6NHlFRS92OTM0RFg3OCtxV1FhR3d0ek1Ldlg0L2pBUjBGMWk0cnp3QmcxNEJlcjgzeFlLZ1lKeVdoNy9sY001SnpBNG5DNDJhdG1ma0t5K2R5SHNRbHRFd3ZrQ3E2NXFhOFBnM0FCV0lmK3BmaXhiYy9YV0ROVUtRaUhVTlZManlZL0FtY2RvS0ZDWjZQUGp5U2hGYWlQcExjZ0xNWjZLZEZOa014Q0pSdGJ5cnZNYmtPL0lzYzRaVVByRkdZM1B0V2dnbVBkWFJUcm1wVFVoamRHK2t4dE5sdDNYUkpJbHVRaElJdURCY3kzbkpvMEFYMmhiQkRPZFJvQjlHeEhVVGJ0YkN4SCsyTmtJU1lJdm4wTjA2YVFYc01hb1VybkozN21qREpHK3JhL0xacS9DYThUamFlTDF3SnZ3c2JPd0pRT3Y2Mld2MEcvMWl0Zm51RDNubnpCaW1XUERNSEFZVHozcm5mRVhqNDl6cUlLdlljVGZLRGV3aUJ4WEU4RkZDK0Zyd2tkd2JSQjdvQklFYTh4QTNUUkxEQzFBQTJadnY0UW9qVHpTWk1VZVdhVUJqZjBIaUxNSEFZaCtGR2VBYkdLaDJqOUlUdk5EY2ZrdElGY3Z1SzFDb1dtMWNZWWVqNWVlbEp4Mzk5U2JwTG5yMzNaN05kaXB6TnY2aFlySnA0ZUd3c0x3N2hpeVBkQStuR2puSHF4NUhzRnJZcTYxaDZoaDlhOXJWQWN1SHlYOHVaWmtYZElsK0t6U2RKRmduY0tDSHphSXNMOXJ0cWZqYktCeWl3ZEZFa3FYd3RQcU5aZEp4OElXYmtaVjQ3YVZCVDhKb2NKcDk4ZTBmdHlycTM4L1dkT1hyTisvejQzNkdIaEUzeTFhcHhEZjlBUngwWDhBOWttbk0vL3lpTlg3S3lyb3ZEZmZZdDlyUzNEa3IyMkpaL3ppZXQ4dGs5MEw1bEVJK0Q2U2c5aTArY0xhZEdIMitSd241RFdhMmNMRnVVOTEwaGU0eUhzNW9lZXdhb3duY1d3RzFlVzVnVDQwVmxWaUo2L2wyWVFWZFAwQzFMMENrMXlqakpLaittWXZKWmtTK0JvMHRoWkFmc0k4WktURUtLN3l0K2RaVXl1Ly94L1pDT1FWQUlLK3I1MTl1Zk9VZlhieWx5eDRQR1JXTkxlK3Ewam5YcCtYOEJBQUQvLzBYZ05UMEszZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:36Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798884456"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: PRAWMDXJIE5NOPGPS7UXEY6YRJARWSG6O63WISJ5BIJ366NAPAVA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "626"
  uid: 82bb564c-02f8-4316-ae3c-39cc99463ef3
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUMzT2J5TFl3K2xjb25UbTFaL1p4YkFsWlNlU3ExSGNGc1JDeXJNVElBc1I0N2hRdkExTHpHQUdTVVhiKys2MStBTTFEc2oxSjVzeXRiM2JWN01qUTlHT3QxZXZkcTc5MEF0MjNPMWVkZzI2LzJla3BTRHBuSFM5NEREdFhYenFQM2paT2ZyZnNDSVNaYlhXdU9teVhmZmVtMjN2VFplOTczYXZ1dTZ2KysvTjN3MEgvY2pCazMycWRzdzdRWC9tQlpRTTdRVTNSSDdHNTlhTEVDNFBPVlVjTTRrUUhnREZEUDRLTk9tZWRPTkdUTk81Y2RZb2h6anBCbU5qdzBiMGQ2RUVTTS9yV1p0TEkwaFBiWXNJQVpFd1ltRGF6czdleEZ3Wk05N3gvM21YQ1J5WnhiU1pCbnpDbXEyOFR4b3VaS0RXQUY3dTJkZlVRUEFRTWM5QnR4bjVLN0FCOUdxV3h5eUFRTWFIcFhWMWM5TmgzNTkzejdubnY2cko3Mlh0M2dmcUo0YWVqbU5FRFJyZDhML0RpWktzbjRSYU9LY09QenhqOHg2ZklEamc5WlBaZTRxTFpHSG9JMStycmdYWEc2QUNFZXp6YUd6TU1IajNuVFJqWnVLY2taRURvTUY1QXBybEpEZHRNQU9QWUNZUGIrbnJFRkFndFBud1RoY0F6TStaTlVMNWszb1RNdjlaeEdFUjY0bjc0Y203cGlYNk8yejA4bkxzbStQb3Y1ajlrMWVUei9kWkxiTG9IT0FmOEU3L1MwOFM5Z0pQYUJuWml4eGZiRU5nWFpmc2szTmpCNzZneno0NC8xRjhrQ2ZqUTYvck13d1BzbDJHTU1BMnMzMk43dS9OTSszZmROTU0wU0g2SFZFdC9lNkpWcEp0MFV3Z3pLUTBReUF1UUlpUmN6MGZjN1ByM2o1STR2di85NC9YOU5YOHZmcHAvU0xhcHplaUJ4U3hXYy83M3o5ZVMrT25qNzR0ci90UDg0K0xEMjI3M25MbDM3WUF4WGR2Y1VHUVZVMFNVMkg0RTlNUm1NQUhUd0VPNENKSnQ2ajhFbmE5bkhVUkVjUFA1ZHFKRGJNRGZaSTlpZEJwaG1FQ2lpanBuSFVMV25hc09JdXpHSGhvRkJaMkZXMHgvekhXUTJOdG82OFUyVThDSGVReTNqSzJiTHBuOEdTR2tkR3RiVE9KdXc5UngyNm14YzliUkkwOHU1ckZqNFNwQWFHNDZWMEVLd0ZrblgzemN1ZnExV0VyeDhHTCs2ZjU2Y1o0OFFjYUQxOXVSQlRsZEtZT3VtWEd1NlM4ZFMrVTJLMVVDR3MvdERQOXBJQXJEZE1VdUhjdVhNNU1GTzhQajN0blpLTDFqWGRjTTdsSzVmRDU4WEhBN3plTzZ1ckIwTE5LdktNekRsVHJ0aWdJNGlCT3V0L0tmSXBOMWdmWXh2T0c5a1dQN1l5QUs4aVZzVC9yWlcrbzhGQ2VhYXlsUFhYR1N2Qk1GMXpWN1hLWXBXbVR6STg5ZzU5RW43LzFPOUVhcDdJOWpTNUVQczBBQ2hqOU9yV3M4M2l5WUFvMEZCMnN5SFlpVFBaeFBadmpqekY2ODhCdCt1bHV4bTdlemJMaVFsdFowMlpNV3ltSjRkeWRMb2dqWGVoZmUzS20zemtxNWRGYUtsT2pLSURMN1VyWlNwWjNwSVRnb0sxV09MWDd2R0gzUk1kaVZjOS9uZ0xHWnVrYkc5WFZWQ3NXSkZHb0x6bHNwNzUwVk8wd01aWnhxL041WktVK3gwVGNkeXgvM2pNbGRzbUtIcWVhRFlLWU05NW82ZFMxaG1Ja1RhU2NLVHpzdDR5SmpqV0dwOTJWUFUrWmRnK2NDVGIxejh1OE1aYndYSjVHckxYb3NubE52WndveW1XdHZiN0JQMGFxL2NXYktwV1AzWTJjR05OZVl5TURNQm11REhmaTZZbjFhS1QxZzlqbDN4UzVUd3g4bjJnTGllNVFZMlNqUWcvbk9DRGpYRXB5aG5RMGcvYml6Z05zWkFsamI4ajdWaFhuOHVEQ2RSNTRqNDNQRm1GWi9HbG5DRXRIQlRDVTQ1N3MzWXRtMmIvcWdxeTA0MTFLbGNOWlAzb244UUZrcFR6MU52VTBKak5LVktuZjFNWnFEODZoMmQ2WS9qTFhGRU5GcWlXL2MveXlZN2d4aENkczVsakRjYXNyZzBSU0dzYTdNSTAyOUhWYm1NcEYyT2l1bmFsL3FHaCs3VDdkQzExRkhvU1B5STJmbEQzdUdMejJhckp4WlBsaHI4dEJkc2ZPZHBReTZLanR3RFVVK2ZGWnB1SE9lMFpkVGJUdzhhT3FVMVpVNVVObnhlc1VPZTBZZ1BTSzRxdlA5U3BrRDg5Q3J6dDJmN3d4Zmk3UXU3dGNVeG10dE1VZ2hYc1JKYjhnNzBjSlNMaDFMY0lFbzBIUmlSUkFtMG5MQTNXMmV4bXBYV2l5VzJsTHRTbVA1V3Y0b1g0UFA5K3RlMXd4a0lBcVEvcmg3WlRuNHFQYTQ4WElEUGt2ajRiMjBuSCsrMzBqM24rOVgrMXYrMHBFRkZ4Z2V0OVlGZWExbjFmMXVIcWg5UFpHQW9YSXg1Q2ZpWk41ZHFWTFB6TGkzSzJXWkVMeFJORGNGaGlDN0pydE03eWs0NExWOStORDVldGJDMEg1M2JSRFoyL2c4aVVESjAreCt2THZ4dUNXY2w4bktYVXNBcWRhL2hiQnhMUjdQMXhUR21ZYjRFMXB6TzgrYW9IL0J6QnY5TWV2M2hueVF2SnN0dUEza1E0YS9kTVNDbnViQW1raVI0VnNIMFJzbGoycjNwdUNYNnhDdmIwTjRETkNBR2N3amc3MkUrK0hKVW9aZHRKZnVvbmQyMW5XbXduaWpUYWJBN044Nm45WmRlaThTR2hxNG1pQmxtam8vUUw1bSt2S1RwWUJNVSs3SytmaGxIN3A2UzdmeEVDK2NUQ05EbnZjMEgvUFRXU2JDdlhDelVxU042Y3NIODREbmJLcnlEdTVOZWs2b0hUdE1EVjllV3dKYUg5eXJ4WncrSWZtUXIydTBLZnJNRU05MElEK2ZMYmhJODFyMnBUOTM3K0JlNHZPMjB1MnlTK2dlelVtS3pkNGNyUHBUWUgwTUhSdnRzZVhiR205YnI5VGVFTkZnUDA1RVFZYjRoZkIxRFgrd3M0UnhWMWVHNlhJeUJab1BMajhSZVZidXMzRnErRU5JcTVIQkR1NU1YL1oxMWFuanFvMHZ2a1d5aXVKTk9mK2w2WG5tb3puWCt6dm9pQjZsay8zbHZNNkVzdGVYTjlWOXNpL3doWEFFK2FFZ3A1WUExbmd0bDI4aFRFeTQvbzlobmM4WHRBVjU3QksyNGJuMzRtVGNNL29TM29Qd1c4aFQ3NDkrbXhuc1UyTWVJczhWdk81T21hOGgvenVLdTBuM3BvcXo4SWJleTBUdVVEb0c1TjJYa0w1WlhaSDdtaXBTZXh3Y1N0MWpubW5LdUt1cHQ3RW9BQi91ZVh0eDZkeDR3MkxmYVlMczY4b0FpUHcwWDAvWFlCTmdnQ213ZkFBc1ZzNnczTWZ0ZFdYbDNOQzR3WEprb2FsYXBLa1dNRDN1dlNoSVFDTjhUaFBBMnVJM0thUmR6QTl6ZmpKeVJFR0t0R3prSWZtdFRsTk5sWUNaaVk0WVlObXpMTmZuaVR6OGp4NFg4NnljZmlIODRWcndHa1llTGN0bUt1NXZwcmF2U1ZNR20zSmVIREQ4TzRSRDlIY1dPakxrejc2MHM5aExwRnRBdm9yR0ZNWSsxSzlFS0JlRXJtTXBnOGdJNWwyb3g0aFFCZ25qVkx3ZVp4cjczcm5yM2pubVpOb3ovR1ZNZUcrcUtmTEdKSExFWUtkL1FCM0dwSFVrZFk1a0U3VXZEOC95WkQ4Qm1qcnlSTDdYMlB0UVJvazhGMnJLVXpJTDV1R3NQd1VtTyt5Wi9oek1WS0szM0llT3pzckFoTEllN2sxMnVOYjRnV3Y2MXM2Y1RIZTZONGlNYkhpd2xjRWE2bVdJRndhM2I4VXhsMW5LQUh4VzRQNllnOW0xQk9WYVY3dnYrU3ZsNmFEVlllM0F2OS8vSVk2Ukx0aTEyUGVPTHNpdU1aRkNVUmoyckFuWHN5YTNqdVpET01ydWluVk82NFZDRWtHODZWQXZYWEN4cnM2N3o4T3FHTWVqOEordGxFR2dMVVlwM3Y5ZHZQL0kvb2M2anE1S01YNlA1TkRlUURySnlOT0J0Ynp2Z3VzN1NNUCtNTklFM0sra2FzQUVVd0RudldKQnJDbDNTSGFZQWxBMGRYcUF1UG5rUVQxZkNsZXF0RGI2b3hUeU9WMFlkMmMrMk0zNnE2ZVY4clRYaGVzbnBPK3lJTlZ5WHVZUm1TRkVCOGkzVjZvVWZ2Skd3U3pJOVE2a3kyNTBRai9LNFgxNHh3KzZ0c3FCei9kZGIrbkw4UDFhVjU3QXNpK3ZWNng4TUZtdFovQmlwQzRHQjBnN2xub2JmQTg0M0F2amczVXRaNlkvek9BNlZpb1h5WlMra0s5NXhRNzN5Q1pCUEEzUkczdXJqR05UY04xYnRGYUVheUluTG5OKys0ZkpEdE1sNGZQVHJKZzdsa2NDd0h1Z0YxL2NYSTlTYXdMMjJuMTNLTko0V1dvdWhJT0cxdzVsekdHbFdHQzZmeW1mY0FHMDM3Qjg0S0NPRFBsaFYxTUdyaEZJaHhsZjdtMmpEMlVYeFBjZDFsMG44NTJsVHRmYWdvdWc3cWhEbVF4cEpPTnVsdDNocCtkMU1XTFRWV2g1dENuMDAyejA5dk9DU3pSMUNtazcxQVFabU5mem5UblowREt0bU9zTmFnTjU5OGpMZVlUb2pieFZYejVZd2pDQnZ3MUZUbFlRZjVtWTgza0VEeXpMb0x5Um4wUmVLdGNmNUdzY2VTdDJ2RGY3Y3F3dHhQSWJmdVJNSjhVNm5PcDg4VndxTk9OQitwcTc1bVRlTTRSbHVtS2ZYTE12UlhaQk0xTmdDZGNabkN2YU03em9pSUQwRDM4SEpmK0RiVXBZd1g0cGUyUDU1SzU4T1VickwrWTlXQnVRbmdWd2lmZG8wVzlFcjdtTlhrcjRRRGxBNDJpUWFFb1B5c0tEeUx1cFZzSGY0R0QwNVd6RkxxdHpVMis5RzZoTHFjazdVWUQwdTRmeU00ZGhXdUtJeXpSMTNOUFZLYVROSms3dWUybXBnOGtISkI5Um40VWVpZmFBSlF4djRENTdibzNWUGNHNUp0TFowSDZBZW93UDk1bVpEY3Q1K05iT0VucDdJL2NiK0VPb3k2VFF6cy8xSHNwbmcyU25LQXgyb2dCdDhNSzJTRVUrM0pVd2hub0lnSEQwU2gweXh6ZGxlMUEwQjIwUFhSbXNqWW04b2IramFXT0dkQnd0TTlnZWhrVzVmamhYRjhMZzVoVHRGM3RvNDl6VWZEeEg2U3NUNlhtbTFYMEE5eDJ5bXpjcTN1Y0hUYjJyckVzc3hxL3NHY1FySUQrdjhUYTRqaFAwTisrWmZXbG5vTDBMeCtYMnVqTGZWbWlDbitidFBaR2YwclIxdTFLbXdJRDd6KzhCUTVrQ003akY5bGxPVysxekttaXIzU1kyOVVnM1BPQWxuaDJmWjdwZk5ZenhocXNZS2VQOVNwbEdCaElNMEJpYkFsT1ZnZG0vSTRaRVRUamx6ZzcxTm9YS3BSRkltYVYwVTExNXY3UFdZOWVZY09IcS92b21GODUzVlArMlhQUjlZeWh5ZDZWSXJpVmNJOE9rRUtxVXdzb0g4NzJtM0tMMzlYbCs4ampqbENJRUFRZVZkSXFwQTVOOW4wTEVySHdvM0xqaDQyTHZhS3JiaFVyM1N0a25KaXV2VFYvdW1uMXF3OHNObytTSU04SjBQV0J0N2FBTjZDVkY1SUJITyt3WjZWTzBMWFl5OGVhMDc4eTZCU0lTclFqdmJwSGlzSVcxOExIckdJcWNhYXo4MmZMbExQZkdGVHRtbk0rcGxEeDFLK1ZHa0tKVi8rNkl0WElaM1N5T1dSZ2phTm1OVjhvOEZDZnpHRnFJeU5PYmNSSGNxVWJmU3NWeDZVR2E4ZHpCUUZiQ3VDc0t2Y2pzenlQRE54MnBSS0N6ekJHWWNSK1hHd2xhZ0ZqejV6bC9wWUNZZUZ6WFJuOEs4akZyR2tXdTlXNU05aW1DdXh6aXlSREFBVWxkZHBoaHppRWZET0kxbVMyNkNlK1A5N3BjY04rM3RPZkx6QVp2VjRxY1d0RHFXZFMxdUdpcks0UE5KNDliYWtvUGFvNWQ3UzZDRXNMVm9BWjRqeXdWeERVK2VSWFBXUUlKZkpyRGpWam90QWVSZURZMnh6MXJWVXZkN0hOZ2hTMmovVXFkUXNrSzRYcjQ1R0J2NTJ6QnZjczNhVTVITTc2VXBuQ3p3elZxU0FzZE9TTGZMYTE4SVVraFBrdkp0WWRXVEd6QmQ3em9JYzI5TnNaS21hK2g1bmtITGMzSmRBY2xZdm5OOU4zallvcldMUEtqUkp3a09ZeWEzb2JKYlp4cm81QnBxSzN6azRBcFBPMXNwUWVJaHNxaXZYY2ZPa3F2VjQ0ajVGNkwwdU5IM2puRkdBUmU2RDhvbGFGRjZST3ZSd3ZPOHJZcmY3aXpKdk91NlkvM2xUNzQzSk1Gb0diWDA0U2puc2NOeEtrQkpiMGdweFkvZXJyTlBXbFVYeXQyL0ZGVHA5MlNQaHFlblBWcU9RZG1jT2M4OGtqREpsNTUwV3Q2ZC9KK09hd1ZzYUNydC9HWjJsb3hMNU4yaWpKT0RCNWJUdFM4TDF2Ymx3ellvU3pqdDdnZFYzaGxOUFc2aERFL3hYdmRLK0ZBK0RIYWQ4UWFRRmF5eUU4NVM1VkNTUmtFdWpJQTk4cXdad1IzVUdyUExDaWQvUUd3QlBsd3A4cGQvVnBPTlNqZ2xzUTdDVFhsVGRLREdxYmh3MzB6ci9TMVJORUkyQ1pTNWV2aFZMcXV2cjhqQWd4cTFvdmNhdXlPZTViZ2pnM2ZpZ3hmWGlEdm1qZnlsamhTTVdpc3FZMCthTXUrV0RQM1hweEltYTUwSVg1VCtBeDV3ai9lbFRpZEVFMWpRdE1waHJIcGoxT05YVHBUNG1tZytXUE9mNWQ5YVdmNlNPTVoyeE1Kd3M0MXhzUnp5NHYxY1VxZTI1ZDl6UWVYTTM2MDBYd0FET0dPeUVrc2U1YSs3R3FURGV3M3Qycmg3M2x1b1JKcjdHQ3k0eUMzcVBLOWZzUnEzMkNMaUdqNXZIU3dGQTE3ZkNuNnJpdEJyVXBEUm5oN3NkKzRuTGVqZlZhTVU3Ny84NWE2SWcxRUQxaXpBTTNaMXhVNXhncU5XY1dmMzRMVGs4K3dWeXpuUHlzYzVYMWI4cmdwTUlYaFFWZWxuUmxzM3RKNzFGS25jUXRQeVhXWmo3b3d6aXgra0dtS2hTS2w5Z0xTSVZJSUk5T1hOeUkvUGRVMm9pMDM3V1BzbUJQWmczU25INDNlWUYzcGFJVFphM3E0ODdYUXRESnQ4YmJtMFcvaWtUN2FUejBLTk9VSCtkb0tqMWNyVDUza01sditST1RhQytENkJGYnFITndmblJQSFVsNDJkazZpbUJiaDBiSWdKNmJ3NUZvQ2xHLzdtd3J2NWU5U3lRY3hoSUhFeXBCWDVwWXJtOE5HWTRkZHFQTmd1TGJ4bHhWbDlUK25URHVwdnJWYTdaZkoxRFY4QzBCMnBxbWJXT1NsUi9Gak9EenRGS2VkN2NESGFpYmNrdkpBNU4yYy9hOE50cmMzMkFFZ2JKK0FHUDNlR3Y2d2J3REt1Y1JQM1JVN0IyWi8vdEZnQjEzVEh5TEhTR0VmTFl2QUxoVE5uaWJJZTBNWURneWtDcUx2UFlNZGRuSFN3TWlqMVdTc09tQW54czJFeTNSbDBOVW94MHdSclBMa0ExSXhoS2RJRStBNk1jbXZGa1I5V1JCMW1TUWFVT1BsV3hzRlNLRWFQeFVTWUM4MkZTZVVwandkTkdJRUcvMDdiS1EzNGJhbHhTT0NRWCsrUTJ0VzhiL0VORm5LMTN2dnBqYUdtS3ZtdkxzM2ZaQmF3cXAwM0JUbXh5V0FaZ0YySm1KVjhsUEc5VXgyNlZUTmtiMER4NTd4SExUMWtBT0ZIcHZRVEZTbGg2cGpwMm1palBhejlYVjZ5NlB4RWFzcEF5eDdad1hiQ3oyd1VnWUhDR2RkdmMxaEc1aFp1ZVZxWmtZZHBpZVNVc3FBOFkzd0ZFRzdYUFJFUjF5UDB0dkY1VjcwMnBKeDZtczhUa3Y1dDFTQ1QySkJ2QXBUeURZVGN5SU5VQkNIUjQ1WXpHckx0aVFZVndiYlpqd1h3SFZOa1dodVlYY24yS2xWY2VTOGxGWGs2VkhIbkIzWXUvaGNKZ1dVNFpEM09UZkNBTHcwaW52TXRpS2J1UjdaWUNsN2o0NzBIbmVHdkR3YnA4SHZqK3VFZVdUc3NzYWZ4VGFnSjdORjkwYk11Q0s2anVkZ0prYWZBNlkvN2lJdnBUQ0V4QjRaSHRjMXNqenpDWG50TVhHTW9UMmhSU3RXNXZJTW1SblB1Y1prdmtPWlRGRGVLVU5XVzNDQlNUeDFLMFhyYXFxSU1xem9pT0xNT1FuWCs0YjlOM3FSUFYwOC8vWm9mcG5sWVBqejJGSWtPcXE4MVJRWmJkcWF6Wk1odlBsUTV4OG1hTjR0TUpOeHhQc3QzTkJRTitlOWJqSTdUV2NmQ2MzTVYrcm9SVTQzMm9sV1JFT1J6VVh0bDIraFRiOGNuMlJkRFdhK3V6WStoczdqaUxiUkJnTFdNUVlUVGIxelJGK0xERUUrek5pVytTMEc0WXJkbDlrdGNFeGhFQm0rQklXNU02Yzk5OWhHZlM3N0JORjlYZSszMXFWak03ZDFlTDhITEdHTXN0NlEzaXdjeVVvNUFzUHBqNk94VFR1TmxmQmZzZGZwcXAvN0FqaHZ2b2JDNXhaNzltbWN2Y2p6SE9sYk8waE91ejhQU0ZkcmRXWFF1aFZpVGI3cEQ1TkZNTjhaSkttcWdZNUNaWVZvakZ6SXhzeEFUaHJCWXA4RVNpbDM0b3ZRTmpwRzlqL09wWVowbURKaDZ5MVVwUzFGYm5OMVZRSlZKMTF4bUZSdzBMWGRqVlFFUldhVVc0R2VYNUVnUWJuR2lzRDdLUk9UTXIycFpMeWIwa1RDTHIybXUrZFpkOWV6YmlQYUhYb3ZqRDFOMlJPMlRnV2syZ0tjeDkxY21hWWl0Z3kwNjByd0VmY0xkWEYvN2xyOEtNeGRJcVkvM09FZzYzeUFBNnJqSGpUdFVSQlZsYnM2Q2dETmV5dC9PdEFGNGlieUFSTEp1Z3JOL0UxcnN0V1JlY0I5MHpXNjBRRWxHRmJudm9FbUlrcFVBV1dTQ3dvd0laZFpHVlFyZ29QVmdOV0JtSGJJbldNR0cwZmNERE5UY0YzREUrazVvajBsQ1hLc2tTUzZQTm0zTnArRHliNG5jTU1KVUxuZG9LdnpnNlhJS0dEZG11UmQyQVdRelJNZEZkSENzRnVuQWV6R3gvRWk1TDVId2R4cURBemFLVE1mN3I5cHJDbUlkbU5Sa0E5R0xRNGs4dHpPVXFXOXBVckZIbjZaNjYyd2xXanhDRzNBZTAyWlo1b3E1VzYrT1JMOXZCaWRGbVV0L0lNZFoyZ3ZaSHZuei9MSldlbXlLc01SUzVDYWZjazE4TjZ2dTZ4SzFXb3hxQ1paNVM0S2Z6NVFlU29FSXU5eHJMQ1lyNFh3cGJIRGJqSG1mVTBWUUdyOEMvZ1djdUVkVVJ2NkpYMC83NnE0eXdPNkxlNnkwVEZYQ09UeEVFY3Y3UDhIaEk0b1hQM0Y4cTNFblR3RjJ2cDRncWNJN1doMmlOWW4rZVBJbU1nWjVwOVF6aTFQeWNwYzdoVzh1M1JMRmpZMU1GK1lMRkxoRTNSNHFIVFBFbjhBOG9IUWJsc3MvNVphWnJEZGl0ektreGNsNUxxV0ZwcXlxcnh2U1haRGJqMXF2cFgzeCtYUXFKYjhSY3N6N0padnFJdlV0K2pBQmtDSEpkNksvQ0JDL0dGZlh6ZnhnOVJEWDBJRmpqVTVMZ3RRWjZ1R3dJYWU3c3RyNjFxTE5PVnBzL1JsSDY2N1JiV09pelhSTW0yeGI1OXYvNWdhdWpWMDg0Y29vWFNtREc2LzlHVkNZRExwa3pobzZzVEdUdytFMFFQQzZCTVNtMFNPUkV1VlFvM0VnZ3lsZEJwU3AxSzh1cU10ei9CR2NTaUYrRFQ2dHg1Q21GK0pSVlg2UjFuY3VMOC9yTDYwMHhWcGZheXZvMjNVNmM0UUNvVmcxNEFQeWthU01vTjlpcUVOVDhkd3lneTBwbjJMNGpmSVpoVHJ0aVZ5c0JxQ25FRWxzUDRkWGpOTk5HSWxPM3VWeDVDRkoyQjZBOXJPcjhVNEI0dmNqejdiMFAxdEtvclZURVcyZW8xeFQ3MlZjb3RQSWduRFRGY2pGeWxiM21EN2FYSkxFbVRveEppbm50bVhnQW5RYWFTWEpjUjhnMS9IREtCQ2h1T2xwVkFkZ0dQWldaWFRTRmtSUzB0RVlielhsMVptOU9XOWVRZ2RwWThWT05ON0tTUHJXU1FlQVpWWVBCNFVBT09remd6TDl6VWZRczZrTFYvT1ZpanJPc0daemp6WFg2blNXaDhqUWROZ1pMTUZZc0FUMHgvMnpBbjhMdlpFVU1aY2NzVVhyWXV0N09GWW5CUjBWNXp5TW52NXR4b3cvU2xTTXJIaXY0Y0tXWGZGdWxiN3VJbHJUcmhEdmc2VDRpT3dqMnF3WUc1UjhSc1B6dzN4bVZpY1dLNGx6RVBjVHhjcGZsSi91ck5VRHZWek5KTzQxNzVtbkovUXd0dXFNYVJYelVIMHBzZnduZnVNa3BWYXdvTENhYUNwZHpIaHFjVTRNNlFnU0d1ZFJ5Y2RvSkVCRlZQaXY1WHhXQm4zR1o5ZUpTYy9GcHdQZVpIUnR3NUlzYzhHa005N2hpQnZLbmxGZVg0UXhXOVFEcEhIcmFGQ1pIaGN6K1E1Vnd0d1JqTStZWWJ6aEhUMUZ2SzRBekVpMGlONEIwVThuTy9sTXVFQUZmRmp0RkFtcFVrNytHN0djMlVmRXhKVGI2VVJDNkRUcHhWNmRHSnh3dVZ3SkFhaERCWGQ2b2tzdndvamlIOEt4cFJpRFBkeXF3OHlXL25qOVF6NU05MmQ2WU8zNUJSU3FoL2NRMjU0Rkk2WjYzbHNxWE9vOEtFOGh6dGsxSU5VMjcvWWQwdnlQNXA1Y2VnVUI1OW5xNWFHMUMyV1YralVFcTJVWU5vZHZZU2ZVd3BMZGY2ejFubEtRejZBaG40RVZuMEo0UmJ0dDVxcy9HNHdIYjlPcnJUa2pyM3c5R25qeE5lZnhvVUZEU2xrVUxUSkdjSy9oUG5PUlBGdWRHb2cxWlZoTzMvQmlqRTJQTVlVbjh0S2hiakphM0orc1VjbjVkQitFY2dKSHZtWXdmWTZ1WTl5Z1paVHVQYkk4TTMvWCtIbnUrd1ZUSmR4cTBFNmdVYWxqQTJHU2FrVFZQVTM3SXhwVi81UllZczNXM3ZuMlh1N05TVDREU20wVTlyMldZemVmbDVVVWpKT0g1YS8rMjVoSy9xQWJYbzg5Yk04aEd2VUQxUi9uekRUWDhuaUUzTFlNNkVPZTc2SWxLZjgvd2JiSDNsbUh4eWduZm9Kd2NkSmtLcWlXUGlRWGxBbGM2SXF2S05DUzdVY2tqdHF1eVR2Q2xVWUgvcUsyM3c0NWVGdG1tWUxYLzJhSERpa0NrRlloN3pZQVZGNU1yd1BURWRYcFlPbVBQbWxxclIwc08rYXd6VEVvOUF2Q2Z2Q2ZxWTdvMzlYb1Vsb2FtaUtkRUNIVlNienJnSFpPVFNwMkFRWTN1VU5pVzBjM3c5UWxXa0xWN2FGYlF2NFNGVlRUMjBMWmYxMjF0bnBJTFhqenRXWGpoNEVZYUluWGhoODN0cVAzbE5lQ3VZOFR2U05udGpiY3pQME8yY2QrcFFGL0c1ci81SGFjZEs1ZXRSQmJIODk2K0RhTGZPODZndHNZMjV0UGJFN1Y4azJ0YytheGFEd1I4azJCTURlNXFWb3lNZWR6bG1IVk53WjRZSTc1Tk95NHN0WHpPWSsyc0JHMDBjVmhEcFhIZlRBN3B4MTdCaFZtcklEM1FDMmhhZng5YXlEcTlEd2VTMmNTdjBiL0s1ejF0bmFqaGNuMnd6UFpHc0RXNC90T2RXMFZpQ25kOTd0RkgzTE9YU0xKeGpVZEMwYi9MeEk1YUNoZmJIckdYYWk5enRublkwWFdFWDlxYzVaeDdkOXc5NlNyZ3R3elhUREJwMnJUcVVUYWlseG1HNU51eGcwaHJETkg1bHBuSVErbWp1VUpCSVJKRFQ2Y2d6amRjT0ZXTmJXam1NTUd6MU4zTTk2NG5hdU9tVmRKa1F3dkEwaGpPRUhjV2xiQlhYRW5hdGZmenZyYkVOUXJ3OFd1L3FXYWdoWGhaNTB2bjQ5NjhTbWEvdElzQ0hubmJneDJYbW9LVDFYWEllTzZMdGRheko2Tzh1R3lHay9VK2RyWFpDVDFXS3dNMzF6cDAybXJoYmNKYmNmelYzeFhTYkdTSmNLcElFcExEM0l5SEtucHVpaG5FQnZwVWo1S1ZyWEdITVp5Z01KSk9Tait1UngrSlR6QXJlbEswOGdXNUQ0S2tTUE9wMUhFcDBxejRvQWp4amp4THlHWVBWbS9NaERRbU9KOVROVTFhSElqZDduWnpUUTl5dVZjMWMraU9HODRUeG5hQjJEMU9oTExnbUlrWk5ucUgzcEowVDlWUFJ6VDgzWE5wa2k1bWtKQU03enJUaUppVE0wajhQVHowN0NGTC8zeDVzODUzZWxQTjJaUHNwelFJZWRJRDQxZnh5YjdESXVIY3JUTXVBTHh4ckhYbGx0QTYyRHF1YUEvc1lWR2hDY2NXV1RTdkJ3Z2RzY0NTem02eVpyYWVEOVhjWFJYVllnUWUvb3RadDlLZE9WUVlEbndia1dzbVV2MFR2VmMwTnJJdTNOdzN0SXQ2WTZ2dDNlM0wvZmlFRTNydmFmNTJvZ0dIc29OM29odmtWNTRST29XNXNJeDFDSFI1V2ZQUFRPbms3MkNkVGhaOHZwV09xQ1QrTDFmTHdFMGxUYWdJOTNzalJHN3haZDc1RmVLMDhDdGJpNjBPdldBK0pFSFQvMTFVVWN6bnJGNytqR3UydU1nU3NXdlc0OVN0Wk5TWjlOR0xYaitIWDlzOWVKdlI0bG4rUnVxR1E5ZDZhRys5azlzT3pES0o2dngwUHFmZlE1YTF1VGpNN2pWQ3ViWUhxMnN5azZmWTk1MVRnei9USFp0NkNyS2IxbW0yRGVOVkhBRU5IcGZxVktLQWNmdlFNRFk3WG92YjNsdXdOMTRSb3pKWjlYNzkwdHYyZHYxUjcxZm5NeDVhZDBRQ2YzYlExbkpPalk0RTF3TGtXQVpFVERiNGZ0K1R1ditQWjFQSktNUitYQnIwTkh5YVpVN2p0YUw3YmxFSTBWdGlmR21ROFZ5L0ZCV3lJRjhYWDdsSzU0OWlwNFg0WTN3bkN0cTA5NHYyYWJaL1lybnR2SnZlUDNJbVB6QkF6Zmd2enFyZmh4UEtSZ2l2aHE0VTgrT3RkcC9adGFYdndQcHYrWDBGUXAyMTRuSDU3bHVYVE1wK1g5ODNUN0orVVEyZXRINVNIZHQ3c3orM2ZmU0Fka2o1RnpiQytuQlFLRHBwRi9sQ1pxL0N5SFQwOFRBREQ4T1RnMWRpM3dXL203d1NmNzgxMk54N3lNSmpDTnU1b2dSVWlQOGNmeHNvNEhZc1EzWVBFY1BlRytJN00vNzBHOTU0ZkljVHhHZnQ3d2xXTkk3N0c4N3ZIUzBwcmVlOXhIU1o0dUYwdHRldGNkTHlVc3k1TmpZMEplaTVLc2xIRlpWWXovRnY3UVRVc1pFelhrVFNzdFFsMXJNNDlYQ2tpZTRiK0pyZ3h1TldVUVlCMWs5TlJPbThSZjJ2Mk9mUWJRQU9meVBVM0R4aldEcVV2a0V3N0taNmZoWnlnZ3ZSZmtWT3RMSVp6UHJkcHJoUXVLVzZsVHNPcEw4bklEdm9lKzBGeHJQYUZpVWtsT3E4c1JZTEx2LzU0OEZjcHdWTUhGblJxQkJIVjMxM2dsSGQrTVl5VFhibnBKYUtoejY2Wk5uM3pwWGcxZUJWZFNaVTFhM2pmbkhNSDFhS2hLR1pFTFBrZ3NwUXZIWTIrcGZuTzVXOUx2dEZtOTdZZnJjRTErS3ZwNVBLR3hOczlnaDFCdlM4V2cxOVFWV3YzNWY3MDlTWEl4WXNJdlhVdDRwWDc1RXIydllUTWxoWjUxTTQ2VGdvK3E4WDcyY2ZYMEtGUHYyMjNERjhEOEpPMGNTMkFsT0pWVFRJT2NJVzVJYkFqRDZMTVpjT0ZLdWZSVXRaZ1RQZ1QzMTlzUFpld1cwUENaN3V0MFlOTnRHM3gydWpQWUp3RFhWQ1pCbG11ckYyWDVYN0dUMUhGUFUrZmRGNnl6YlB2YWRiYjdpbjY4cmtEbG8xWDNGajEza21ESGkvVDZYNnNUTm4xMTFUZ25XaFBKM2NyOVJIbnliZHhlMldocVZmby9MY3ZLNm1xbjVUZ3dBamtodUY5YjZyeHJzRjNzenlzcnFjV054SFZRMXpPbVpZV3hINlYzdDhycWwvUmI0YXNEbklCNzIrUTkvckJ2NEtwekNDNlExeHY5NllINENMQnRFOXpTdk9qYjV2NVNYYWUyLyt3bGxtRUZyeW54MXpQWll2NEJ5WkU1TXQvbjVka1AxdzhwV2RINjk2UXVoNnI3NTVVeTBKNzF1dHRaRC8vYnRCK21LRkQyamZxOVYrWWEvZFV5dXVYUXpXdlhjc3JYVXZQWi8rVzhNMmpMYmQzWGNsUmZ5eDhiUWVGdnd0bk1MK1RSSDgvNWNTdUIzSmY0UENaTkdhcXhUN3VWUDI3aXVjQUIvdjd4THNJVjM4ODZqeDZvWG1XQkhselVMbGs1ZDAwcXgwUE1TT0gzUEJRa0RQMzhNb2xabnRxYzBSY2c3SEZ4M1RGdU0rM2ZPdmpNVmlXdW5JclgxNDRoeUM3S1djaEdXMUhvb1RRNkRWMENNUmlJd2p6VWxhZE5KUmEvdUx6aHZWdm52cEpLaXdzamxtVmp1RHdsL0NBSzdzNFE3aHg4bm1idm1PeDdWQlRWWG5EaFN0VUFMdlNZcTV3Y0hkWWF6RHlPc3lZU0toQnMrTzhkb3krRm1pcVdjQ0JGVmxHSUtPTWlpNys4RVRQdVlLdTN1MnFxNy9zL3hJbTFzOUJhb0lud3ZyaVF3aENHYTZRQ2xHdHdEVnljMHEydkd4VWE1M0VleEt5YVNydTd5VVRIenJoNldNNzV2SUJpclZEZnNacWhqRGVZbk9VOWhBdmNOcEM4OHY1dnNpRmVRNUUyejcwVGhibHJDbU5QVjU0aXZKMUdRMmpPUUJORzQwOS9QMk1UOWxRZlJRRnZOS2NwV0NsM1NQM0lMMDRSUVJlUzhINmxTcUhJaTl0WmZ6NHdzMkdlN3IvVCs2dWROWkZUYlhFQ0JrZjdEU0hPVU9rb1VlamhGR1IwWGhTbDlPTmFGQk44dGsvSGhia3piVkdrZVc3eW8vYVdQOXhxQzQ3VUw3bE5lWHg1aHlONjhRN2pDK1dzZU9Ja2J0UmRGRDkyU1hoaXZEbXlWbnhSUnhhZStyNHdKMGtJd3lWcVpjOFVwT0o1bnQ1TFFwWTlUWGp2cVF0dVNNOFg1NkVNSzBjanZ1dlk5VFZpMk94UW5SRVdGWFhlM1hqZlFzL29PY0hSc3JFK2hJOStmc3o5L1IvZlJKdElCT1g4QSs4RE9vME9zMWR5ak5zSkV6OXFucUU1YUtyVWhUSUcxMDRicGFZd3ppQ2poTGFPbVEybzkwVUYvMFRrMy84aGp1ZGJYUjA1dWpKZ1Y4cFRwT1VNOWhDaUdnK2FPczJNdnVqb2dneUp0bS8wVVUycmd5VU05NklnczVvNkhZajVJVlcrV3IyL1hya1dueldoeit2QXNibTlwdHkxdnM5cm1zMENxa0p2Y0V0VnU2M1cwY1IrRWJ4K0tuK1RUdllqYmFsQ0w1TXAwRmo1OGw1QmVhVW5ZcFpOZVp3bk1qV0tCT1hGanlaellQR2pqY2tta1RuaGdGYk8wY00zd3VBYUFycDZpdy9KQ3RlT2REMjRGd1dpZS9GdWJQUXRZUHB6MTJTWFVOQjFNVDczRUZhQnJrb0hVcTAvdEZVdTFKVEJZY1p6cVpGeEc2TXZIVzVxMWF1cHdrRUJQZ3d0cCtVYVJ1eHQ5aDNXSVF4VDVCdUVnazI1ZE9aclVuakhINi94M0kvT0NSMFNKUDF1cUVQcFIyN1dvQXJwOENObk9uNlBhTWhFaHorbGc4NkN2UW1aSzFrZjFDK3AyeXBJMGFCeEZ5c2lLT21PM1BaeDU4amtkb2lLZmxXcDJVcHE4RkZGcTFybmZTek8vdTF6TC9OQktrbCtyYkE5aVZPcUFudStobEJEODNEUmJWVXpwTDl5WUFYeFJwL0p3dlZsby9hQ1c2MjNiTlRtZHFKYS9XSzAwWVh4b1lKdmRJNFAxN1F0Nis3bVJjY0dsY09wTTc5MitKNGFWMWRXZUsveGJyaFM1ek5OM1RnejZsQnV5ZlRCemdCU0JQdXhoSEZpb3NQZkovRUcrNk56b1p3YndZSXdKdkNrRDJXUFBBTVZQbmc2SElQVmxLcGwybFlNNFdiQjRkdWhYbEkwcTVFYlgwa0FKajd0bm11K3JDWlBVdktCWG5ub2w5UXZ3WW1lK2RsRG1tZlU1UTdhYy9uaGJGUlh1Q3prVlZHMFhZdUhpakU2NUIvcnFvYVU5VkxtV0FmSUw4MWFZaXRVdkEyUEEvYUVRMmMxTFo2N0pzS2NVcjZyQ25XaFhBampqZEhudXBBWDRMbFU1VnBaYXhQelBVZ0RLeVRIQmh1UmQ3ZWFDZzcwK2IyYmwvS3pJd25kTDdwNXcyODVwSHYzb21UMVRTa2YydytlRjBuTEZacHNpNFhVYjVQQ1BKMWV1OVpTZ0lJdVdFSE9RclRjREFQdDFwT0g4TXQ5Vzk2ZTkxYThKbjA3WWFNUUNuVlFmbTJ3ZzFSVDV0M3lBSGg1cnJTNTdnRlk5YVdvTE9iQjVXZDV1N295ZDhrTlhMaW1hWGtqQWFXRERacnRQUnIrN1FuVDM0MUc4cHF2UmIxY2JMUWNMMDZBenV3VWM1Z3BDZnZjNFFZYTUyMzFrL0lERWhVZmZsRFVEUzRMRjdRVXRDLzhPdXB0N1ZBNnVsbndSV1BqR3d0cHVOTG5iOUh0Q0RTK21rVmFGaVB2dmovZDY4STRwV3Yrbml6cXdaWTVzZlNOUm5rL0xiZWpIVXhCWG1OY1ZPaXVoYzlXMTF6Y0JGZlFGVG9RQXVFWXJkZ3hUZWVOVzB3c2RMT1MzSzNBek12NVJGMDJOZnV0MzVaQW41L1MreXRVbU1KV09VZ3pXd3V0amJxcGFaSlE5VkJIM3EwM0xYR0Q1SVlWV1lLN3M5UTdmSVlTcnJtblJTWUxzT0UxMmNTbkhVdGNxa0VaNHFIYjhRNmlBS0FkNGV1UVZ3dmdyYWFLeFMwZGhDLzR1bUxDZWFHenpKQWVaQjhjOVB6eUJMZ21BV3cwUVU0ZlcyK1I2anF6TEhUdUZwWENVUGNvLzYyUDVvTUtRQmw5R2VuL0JyRkRORlNFNDViY0hGa3A5bkl3S3ZLdjluM2xjSWNGVU0xKy96M1V3U05Ea0RKTnFkMUN3a3U0aUtxSGFtNDNaQmZFcGU0UEk4TWJlVE5lYkwwZHNTWVBZNUdYbWpvaEtnYmJlaXNMbEJPRkxqYUYrblJGcHREeXFiQWI0VDVhbzBNN2xGNG8rdGo1ZDEvb1ZnVk5WL1pIU3dHcWZPNVJnM1pQM0Q5UTJRY0JybTFPN092Mk9uWGZVQmh0b2FBNjFPbkp1cFNWVytXcS9DMi9lS05XaHgzbHp5Qis2TmNLSzJHZVVibmRMUzhnY3BySFdSQldYYmgzVWJHemhVZ1g2ZG5kZUJ3bkNnTmdGYmY4M0RtR0toOHNjanN1b2xWeXh3QytUZmU2M1I3TEhhZStIQnNzOG10MGpZdzdHR3dQR093QWlJSWNtK3lTMnN2UDZnL2xEVVQ1VFpzVGxPdmlIeThJOVI2WUdmeXZ0N1c4cDZOdGxNUFlndTJVdzl6Q2JjVVg2Rkt2dElVcjhndmYzRlQ1cmovZmlieEw5REZNdzZJL1IvWGdpeHVhNkp0aCtXbC9wVTVUSExjWWJacjNQalJ1WUNwbEZkVVBPc3hINk9ZRW5SNmdMQ3gxVUhBd1dFUmZ3a29Cc1VWd2d1Z0o2WmNWZjlEYjVqMFFoRGVPYXNXQldnL2hMVnVMNHVuc1lHZXhnMld6cUZGUmxJalVqeCtnbXhlUEZOWnJGSjJ1OXlNRjA1MXhIOUs1V0NTR0t3bW9mdnc0TDl6VXRPR293bUN0Qi9OYUMvUmsrOG8rV3JKeWpHNm43b3U1bm5lZ1pGTzlpQ0NsMCtjMFZONjVVbDkvcmJqMmR5dEtCRzB0TXh1eXQ0dDljZHVnUkkvMVk5WmV1M2VCTHI0MHhqY1RkdlA0NXI1UlNMR3VyN1hzcDdiYThDZHY5cXZwaXEyNkIzV0RLcldmYTM3VDRoWTI2dDROMnE5UUZuZkhaNVVxTlpXS2ZBZElDeHQ4QndHcVVVUU9CRThQdGZFY2lrZUZDSC9YVU9lWUppdFVKK2N1Z2pZMHBPdUZlb3RrdXNtTHVTOWxrODhCRnl6SHQ0cFI4eDlTeFI3cDU2RXBnTFdlNWI2WU8yZUt6cTB2SXhSZ1lQUDVrenhkN090aWkzdWVrQjdZZ3pUVExXK3pxOElkK1FScHZGUjhUVktaMTFMaXRpakUxOVFGTE5mMEI1SGhRNzBUMzBDYXkwcGRHT1BEdWtKeE85bXpQclZtTUlFY3NUd1NUWGovQi9JS29STXQwa0c4THU1amcxSjJTZDBYQ1hkSmpMS0tCSGxUSzBFV0krazlMaU1BdU1Jdmg2VEV6Ry9zbUZTOG51NHN3Y0czZUNpREF5NVhTRUtzcElTNzVvTllXOVNqREVWMXBOYklSMTVxcnVYdXgvd2RYVnB6dlZLNWc2VTgxVDIreGIycnRmNWJORnJpSGN5NUF0NVZHMTJwN0tyeUxuUm8vVTVRV0hDakZSci9lR01vSUlVN0VWZnpuaDdvTzlHeGxlQ2ltN2J5MjV2dSsxYUt2SitWa3ZhazNDYlIwUEZkb3VPdXlMc2JYVEVkRVYvbEJuY3JsSGI0cmp1eXMyYzF6eVN1V0xOQk40dmhzcUJrM3Q3SU04allvcGZmMm5OWjh4YWpQaHNlVkxGK293ejJQR05ZOFZQWlpIRzVVWlNSajdrS3J0ckRWM1pySlBJRG5IblQ2TCtNOUV3RkxGVnliYmk4SzNuWktDdFpYb09BUE9hSTQ1UjROS0htVkNreGdHOWN5emtpeGgwcUVkc0t3N3BIZnBSekkzeHJUMS9Ncngvd1ZvcVU2TXFsVjg1aFU3N0xLNVY1UFZjVGVwR0J0RXBjQWU1bVVTc0pTM0hwL0h0TmtTS0xMNy9CbG8rY0dmNDRzeGZrdlRERW5KSEtYR3RHdXlDdEY5eUl3bU51QmQ0VzYydUpJTFRCdXhLaEtLeUJYUHJ3THI0L2tocXp3QzN2dXVZRTR6R1hHSlFVS0dpdGxUYjVzaktMcFF3aWM3RnAwS3ZXUW1QVktNQWx0YWNLT202N2txUllWeFdlRGVrT3JaanFIYlExcSt5ZVhiVkdUMC93clBSa05JcnlhbGNpUWRVb0NlYjdFM3czWm5uMUJ1WnoyT05OU2xPM2xuS3Vqa2xKeW9yRitzSTlXaTJsZ3ErZG9VdmdsbDYreWpwN3dQUXRvUEZvWHdlWXBwcXdMYXlFWjJtMzlCTG9yRHlZOGFNTjBmNG9XRmFqUURYdlp5c3MyM2htNVI3VmNoMzVGVEJRUXc4MUFRVGthaFZVUFE1YUcwZ1RVYWVCcGtCNmwvTHJhQ3E4b214THJuNUJhUmZBMTN3NVE1VUx5enVrZDRaWHZlVnAycjkxcW1sTGU4ZnN5MnNkM1RveDhtcWxQNkxtOVRwMXJhcU5IOUF3bTMvV3ZOSlNKcmRtYms1RnhVUytjZS8wS1kwWHpYZldHQmZ6dVRaNnFkTm13YitJcDBwclJGcExQWVRpVmQ2TmR5emkydGErVXZFVDMrQWxQS0VvcEJna3VZNHlMTDI0VUM3MW9Qd1EyaXFwRXJoVGxWbnBDQmQ5ajI3QjR5aTZwbTRmSlNkTnFFaDJyUnkxMklEaHphS01PSmY5TlBSRmo1SXYwVWtlMnVEUjFXaHh0YklFVFJ0dFZ0V0hEMDF0R3RlcE9hNU1qd3RYYlJjcXQ2Smc3YUJaWVFrdVZHQUNQWGVwb3ZzR2lPdFJlQUlySE9wRUxpMnhLRWUzcjZWVGNEM0RsdzhyZHJ6WEZGU09NZFNWZVNpT0FYZS9SSGNXb0hSMk02c3F6WlJaMkVBSUtxTWF4TTZSZTcwSTB5aVpaazB3TlBvN3lUanpGSXJ5a3VuTkxDaC9JNFpHaEVIcHRrbUFEUkhlQ0U4U3hvWExJamFGQldJRTZNNEs1OGk5VWh0ek1nV2FEeTR4dzhIM01qWFNDd0xhZFRmZEdYM3BZRTJtcnNsWGE2MHY4NzU0Y1ZjYUUxelg2QUhYVVBhTnRDYktYWWZtbkJOaXZiWll1d0dDMTFsM1d6M3piZjMrTkh5M2ROMDE4YkVLNS9xOFcxMkRkMUhibGEva1hnRlU0blpuOFcxcGFvMXZvT0EzMUJhVCsxaDZXT3RkYjJXcDJkWjZiZTNwWW1IanZvcG52NnU1WkZ0QzJTUXNYRnpyQjVsYmhRR0tIdGZLVkd2N2JHLzZzcStyRG1TRStlODJ0OUJHVTduWTZJTUV1UmpJK0tYQ1ZVK2RxVjY1QzllaDlGb1VyNk9wTjgzdi81ZmczcVFsUXNkWU1ab2lSd1MrQjYvQWhVYy9iNkdqVDdqY0I3Ny9vcXFzb2R4VXYwakRhcW56WGc5MUU1Y2c3WEp2OE00OEpFdXQxNnNya1FYUDhpaitWY0poYjdBUzk3MW9zRFQrc1lCR1IrSHkrWHUxZVJKZVAvTTI2T2dVT1o3blRDZjU3K2NGTEM2bUZ1aUJtZFdxUm9vWlYxekVqazRLb0lLVjFrRVVobjNESzUxcjR2VjhJVTF1VS93ZUYrazF5TTE5T2c2cXhRWS9TbVlxS25oWmZpZU05NmJ3RkJGSkRZekZaY0dSY1VKSzQ5YUFFdzQ5S3Jqbkhic0JCM1BoVlgvVHZNR2ZqSXVoODF0Unh3N1ZQenRXOHE2OWtCeFZNaTQwdmF1TGl4Nzc3cng3M2ozdlhWMTJMM3Z2TGt6WU11NDhWeFRPek00UHVoMGsyOVEvOThLTFhVOEhrYXYzT2kwRjM5cmFrN3B2N2ZYYTNDU0o0cXVMQzF6aXozN1MvUWpZNStIV1FlWFZmRDN3SHRFS08yL2V2SGtJL290Wm9ESnhWd3l1am1lRVlSSW5XejI2T0hJWjRVTlFMdWVLMmZVZWdvMFhXRmRNVWM3dElmRHRSSWQwZHZVUU1BeGMwQlh6VUJhQWUrakF4MlZOd2hnMVl4alhCdjU1N0Y3a3RleklTWmdyWm1QYkVXNmliNTNRdE03aFA5RTJYRU5ReEZsZ3Zna2ozQkh6ZVpzRzlnZFV6TzRNMXdqRWZ6d0VmM2F4LzBXYVlwSjVrNzlsUU9qRWpCY3dTY2pJc0FHangwemllakd6cUZRMFBHTjBFSWV3MWRiMnc1M05PRnRJRll6K21OaGJSZytZTlBDQ09ORUJPRDhHMkdxSHJkQXRZVXNlSVVUOERhQ3VwMG5vdzJsWEYzRWZidXpnaXZsRzFMU0RpMGVJdXRXajA1QjZVenR3ZFJweVJTL2w2YXdyNWo4WVBQL0YzTHMyZWNHRWorMzBjc1k4aGx0TUtmK0ttVzBZSnVWbzU4eUlBYlp1ZVlIRC9BL2o2NG5wMmpHakJ4bGp1aDZ3cUlaNHdIellzdElpb3djV0U5dm0xazVpeGc0Y0w3Qmp4ZzJCeGNDSm56R1FBbDA3WTF4OVp6TkJ5RmdJU1V6Qi9MSnpacFFrdXVuQ2wySGkydHQ4UFltcko0eHVXVEhqSmVmNXdIRVdYeFNUaWkvK3plekRGRmlZMG5VQXdqMERRbk1EbDRQbnBRUDB1N0dRU0U5YzVxRlQ2KzUvSGpyTUY0Wm16TXdINXRjSFVxcnlvWFBHUEhTMnRtN2hYMmxrb2FlL01WOHJuZjdQQmV3VzBWNThwRVBjeWFrUEx6YTc3ejZaaTgzdUlra0QrK1NrV2p2THdUOUtFNWZCbloweDJ4QVEvQ09Nd1g3MHJVMHdiR0hHc3dzM05xT2JwaDNINXkzejB0UEUvUk1nZ3A5ZC9QdFB3UWYreGpQRXYrUFVDdHVHUVVPVUZVZS93MmhIeG9qajhDTDBMUE9IakFDQmhiZlQ5K3IreFJ5enVEYW95aTNSWTdqd2NPc2RrRGc0Mzd5UHNTWlM4RkdReG9tOWxVSmdQeTl6L21xNXNrMkJqVWQ2dytpUkoyekROSXF2SUNSYjFLV0h6bTk0d0h3dVZFdklITWpibmIwMTRCdmd4Y2taczRkcytMZTJFVnE3Sy9uWEdVTnFHdXRZMXNXdjZsNlBvcmlsZTh1T1FKajU5bXU3MjlxV3F5ZG1HSjNqWCtkZTJBcUxjdm9QbmJPSERoWWxXSkRrTFBUc0FaVUJianpNMlE3Nm85eXJaVnNzQ1krL1J4d012VjN2RTdnSjJ6OXR2Q1RmZlEvczRYRjhQYXBEMTdHVE00YnE4Z3p1YXZnUDNvNW5ETjY0Nkt2L1lqNEZJQ05QbU1jUUNzS1lzZVB3bkZTbkpuSllUNkF3WnNxeTJJeXBCNHdKYktnTlJrUXpoQzFpNEprMjQ4V001Y1dvZy9QbWd1eW54TjRHT25oRHBIODdnc25MSk54QytzeS9JVS8vOUpML1lpN0VlUUZVa2Y2R3pDZ0V0bVEvWGpGZmNzeWNXTnNaMDFqWVdYMFJYeCtDT0RYV3RwbEFoSHg1UUNYQ0h6cFhENTJhTFFEM0Jmd1d2YXRVVGk5ZVlaT012RWNjOGFIejlTOUMzc3RreDkvSlhqa21WLzd2NDZPSURlQ3RYdU1BZnlIeHZIakwvNjFvNk0rd2c3OC9INkNWMWhhVUVxVW5idlZyRmR5OE1EZ2w3R2Q3RHJOeFpKdm9EVDM2RmZQckVSdTdMZzFmdFQ1b2EyL3RvR1Z0UmFPVGk3c25yWjd4TzVqaDFtNGpXWUlUYXMyUnZ0VjlPN0czT2QyK1liN2czckRxZXNaczdUOVNiMnRiVnd4eVY5WmFiWUp3SCtCckplSXpCb1ZaNFZnUG5YcERiQnJ5V0NHaFduNzUybXhidmJDajdQZlgzK290S1oyMXJWWGVYWko0Z1JQanB3eHBsLy9GTUdib1IyRmdCOGtWa3dNTy82OUFJZFVZY1MrTXNvZE85N3gvM3NVY0lQOGY4WkhDdDBlZHBOVXZ6REFJYkJQdTE4b3dmNmFyK2lVczhOUG1MU3lONGVuN1ZscVlXLzYvMnBVYXNDVitWSnNFNHZxSlorb3RhNElHSy95d0ZDN1ZqeG5rYkRneENhWkdIVmM1S2RBY2pWb2R1ajBFa3lSOEhxWkpsQ1lsc1JQaVRCUDNHZ21xVzlqbjljN2VTbENnbVI2d3JieTdpbkJweW1wcXIrTDJlTWVPcWwzbkw5ZHhHSHhHc1BnWHhFMlN4dWRtR0ZnZTR2eS8vcCtmLzUvekpJdnNEeDhlT3NWRUZpbmFRbzhwZU9qODhodjU2bDhuRnpMVDQrUjZ1dzIzZjVjMWpIVUVVVGgvMzQ1ajNiRnJDeWpwb2h3VWUxdS9KMUp1am83eWcvRnpmSG5mQ1ZVL1pHVi9DbXRRMi9qUk9NUEsvMStPTVRqc0Q4VFhONjdxV1d4QjFmeEg3cTZwY3Y5Si9Nai94VnVyYlZYZkNVbmZmMEd2eE5IMzNrdU5CZjBGRzZtNW9oK0ZuUis5ZjdBbDl6M3g4YmtJRC81QUJPQnBmeWVnZi9PTWowQVptczFFT1VOcERvWDZ1TFdqTVBhU2NKdFJHbVc2QlZDMU81VW1RV3VQZVpvQWZVY2YvZjZZWms5ZDIxZDhucjhydnRsZGtnY28xVFEzMUlvSUxzTjgrZktHdWZnM2c0MGxKckdmRXNZSjdaaEozRzJZT2k3elJ4ckM5a2s0amNPQUFiYStzMk1tRHYzQ2pZc2dvcHZRV0dQU3dJNU5QYkt0TTJidmVxYkxyRWEzTTJackkwUCtuUG4zeGRldjlMaVcvZWdGTnZOQVhkTVlQM1NZTjFRcjFHNnJCNDdOL0xTeHN6UG1KN1FTNXVvRDQ5Z0pjNTRibkkxTy9nTjdSK2tKbG1jbVRIVmc3NUZ4OVJoYkk4eFA1eEg1c2JFejV1dlhMMS93b3ZPL3I1anlDUjc4NjljeitNd09yRnEvOE1tYnIxK1p4c05xczUvSWdGY2ZtR2pyQlFselhocTg1N2xkZUY3WWVlZDFBNHA1NkZ3OGRDcWRNa200MG4zUTJoUFZFRk1YdFNLNlBYNUp0YWJONkNQZjBFMm9MeXQyOVpGUEsyMm9iMnQyTnZyYWUyU0NzQTZuU2pQbTY5ZGZmMnRGQ3FhZTA1K1d1eTNuUytXVWN4STdoeThxYlN1dWpDTWZvTGUxcjJpL0hNSWQyWllOSWthays5REpPM3pvVkFnZVU5RkRwNkNucnlmb2p2SkpISU1vMWVRMTBLeCs5dGRDc21GMWYyRXN6MkVlT25Ga213OGQ1cUc0U3hyOVVUeXRmamRIRGtSa2pUUG5GT2Q0NkpCZmlKL2dPZjNWbUVUdWlkQWEvZm1CZmo0RkVhb2Qrdkw4bDVjVDF0L093V2pINFQvK3hUL2hYeVJ3KzhlOStIK1ZleEZIQ2haSnVMVnZzYTdicG55M2hObFJxSXBXdXhkbFQzOUc5OWF0N0lSZFEwMFROLzNmbldTckVaT1BqOGY0Um1oZVZ6cjcvZ0N0VHZhYllQcjlwa3FCOVI5ajZ4OWo2eDlqNng5ajZ4OWo2eDlqNng5ajY5WEdGcm52NGNlYVd0L0h6SXFmczdQbzNPSWpMVjltN0p3eVgxNXJjUnd4WFY3Ynpldk5scGNhTFM4eVdVNFlMTStaSzg4WUs2OHdWYXBIL3E2WWh4Tm4vdWhCdGpZY2hGb2p6a0hjaGlIT0NJdXpQTjNROHBJaThSRDlNRlBEeU53UTJPZ3Z6NEl3U0xJaUNSQnpiMkFqdkpEY09KemtSc0UzRG9zVFhNVXo0T1VKMVZ2N0RGclV2eDIzdklwbGY4OW9EWFVLOFljR2JDaWNmWmVZemZlWTk3UEJNV3pEL0tCa21rVzk4eCtNZ2NaaXZoTW12dWM2VG1DRThJTzl2ZzI4d0RsalhpNmo4cFRSWEVhSlFaem9nV21mVldaWTZER1VyRDRuZk9YaG9lajQ0UUYyVFdieEw4U1VuRENwMjJ6SWdpaDArNnNQcDNYKzhwdUxmek9MalJjeFhyRFRnVWRPTWw0eGVzRFlFRkdNYTI5dGNuZ3dUc0tJc1hmMk5pTmlrYmJkMFBoRVdzTGhLL1lWbnR6R2l5TGJhbjNaMUIrVG12VUFXekhNVDBoSGhLdHIxeHB4SzZMRi9yeTFIZnZwVms5TWwzbm8vTCsvNm04TzNUZkQzMzcrOVEzNTllLzgwUy8vNXllbzE4Q3VmcW4xeFRBLy9RNEhqTzJrWEFLZXhrTW5jVzBFTU1hTDBZZzY4M0crWUFDVUVjelBJTnpiVzFPUGJRYllDVnpUR2RSQ3ZRUWZCWFN6eUxXRCtBeWQ5UXlUK0JmS2RNTWoyeUMyNFZLY2hQa1oyRUUrdmJmOVB6dERFQVlPT3JlaUI3Q1gwa0kvT3JUOUIrbW9vS3p6bXN6K3MzTkJaMnpDUjN5SUJuVkp6bWhUaWRCSEp1WHFjV05XVFRuN1p5ZVc5OFI0QVo1Uit6eE85SjVUTHU3OVo4ZE84UCtkbCtwMjFRMEJsZXVLMmR2U29qWUZ5Z0NyRzNYVWpuUDF1RVRVeTdaZGNBeUErWjV5OWZqR3ppcDJTcTZHM0h1K0hTZTZIejEwVHU2aXlyUW8rRkJkb2kwVXQ4Q2hSSGxWSmZzRktkdXZBRlA5WkhvcFhhalQ2ZkJoeGJvb1BYTmxNSWRRMDV2OHNDSnFocjdBSGhqa0lpdG9ycFVEbzlQcHlCeGl3bjBRbzExQkhRdlhFOFpMb0lvR3ZKMGRNenBodi8rS0dhREgxVlBxQVdNL1JjQXp2WVJvZy9rcGNlcjhOemxhcmx0aGxOajQvSG1ka3hQZldzNXQ5U2lDc1B0NVkyZHhRZUMvdklBcklHUHc5WUsrVmVFNmdvalNEVmZ6SDdUNURzb1oxMnlVcGlzUThyNmlkVlhUWmg0Nm43YVJxd2NWZDF2ekVBdjJyYlVwQ25sL3hiRVcwdDhSUjAxaHFOYk11Z3FCVVNzajcrbkpWYTJvMWcrcmJXcVFQQXJvYjBMeEVVM3VPS3J6c2Q5c2R0K0s1OWZnaTlqME1VV1VGM0EySjRhNW9HYjdyYVQxZHlZajM5NDZOdk16OFRBbCt0YXhremtseEluYWNwVE0vcE1QWGFlM0VzTlFhYWYvTGs1NGZhSGNKV3dScUM3WXF1SWxicGdtNktpc0Z6aXlGM3Y0YU5QWmtZb3hBZFJ1ODFvYU1mUG9CVHJ3RHZhMkdxVEFYMTB4WHhyOVhqR3VaMWwyOEt4b3Z2ZzNNeW9KZDJFRDI0VGo3OG1FZFZ4aWhIblVQWUNsZ1ZkWUVIRllDQUNxZmVrS2Rld0VLcU5Na2N0UVY5S1JjeDV5OVFvM1ovN0RyRU12WUpDM29lSFhyTW1FTSthbnFwLys2a1BaRWYwTlZ0ZWd3bENWK2o4MXRQYWY0aHdJdWFMeTBFRkFtT1dxQUNheFl3cEFUbWNOY3FLbWprOXJ3N21XZ2d1NVEwNHpzK2Y4a1NVN3E5dDdMOVFnS0U2QmZmQ0lRYURKUG5Uc09FUzg0TnlPdzRidi9UVThESlUxUXE2cmJXclRUcXFTSU8xOVRsbCtHaWNvbGhhRUpHekRKSkR3YWtvNlZrNE1HNW9XcUVVYytuWVkyRWhKcnU2YTUxbnJseTg0OFBYSVBIUWFndUhpditPTC80N2ZiSFpuTGE5KzdmMFdYL3ozci8zZllBUEljNDd5NVplYU13WDVRbHVOYWg2SHpNODBkdENKTjZUdVZ0M3Z4RnlIYzZsSHRHcElyRERsdkFmSmZyeXF4NEtyOUlJblVFN1hpMFA0NFZqM1FJcWdpYkFjNUk3U21uK2I5dElRcnlXZFE0TXpkWTVxVnRUeERpclExOTREWVRkdEg5Y0NibzN2eDl2UXJ5V29oT2lvN2RpemdWV2MzNlhVK0RPbXJSNFg3WFU1OXhMYmo4K2F2QmRQdG1CQ1gra0owMks3dGl1YnE2SUNYOSs4SWoySzRvdHlXUitMcnIvTGtpcUdiT1VZWE1VWWJVVnJyaTVVaWJzdEhGWVhncS85dTN4YUpBYVVtNnZtSGZKdDM3QzN5UDhFWlhQdE5aRUMyeERZUll1SFRyZ1BzQXZrb1dOYlhoS1MzenZQM3JlNVJwaWNLZndNY1NMR1NFeEZjSi8vMG5pRXpOcWY4SWkvRUI1UnpQRUQxQ05NUFNtZi9CeDU1cWI2RWZQUVNlTjhlZzRxZFlDa00wN2NZUDZEa3VOMDdDQ284WlYyRTdndzVJdFJxeHk2R2RRZ3dMNUNhZ2lSRHE2T1ZBelN4VXRNN3I4NktsaEs0RytQRHRKTXVUMUlkSlQ1dGdRV0szSEZTaGl3eGgxcW5LRVN3cVBnOG5DeVhHVTE0b1ZoOU5DNWJ3U3FtQVpET1JKTWVjMlVqN0huUXR3MjJkalhoNkJ6MXRubHBUaDdWTFZOWEN3VnJiRHo5ZjhMQUFELy81N2dKUXpWN0FBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:39Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798884459"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 5C4U3FTCCX5EFXMUBQRBNAKPUDGOIVQLYYM5KEGV3LTTU6FI46RA
    zaentrum.io/values-checksum: d0c485fc5fc6d64d89002d7442f3cdac
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "761"
  uid: 81614ba0-c2a1-4845-bedb-01548cb296e0
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzh5OVdaT2p5TEl1K2xmSzZybDdMVUNwNnFLdjdRZEJKZ2hTVXBaUWl1bnVhOGNZVklBVVNPelVpSTZkLzM0dFBBSUlKcVd5T2xmM2VXanJicVVFTVhoNCtQRDU1Ly83NjlaTFYxLy8vSHIxVmw5Lys1cHNmKzYrL3ZtL3YvNU0zdmFIL3hXdU1yVExWK0hYUDc4S25QREg3eHovT3llODh0eWYzQjkvQ3NLL0hnYmM5NkV3K09PNysvVzNyOGo3NEEvQ0ZWb2Q0S3Z3UC92Z0xja095Vzc3OWMrdjJuWi84QkQ2RXV6U0RIL3A2MjlmOXdmdmNOeC8vZk5yK1lyZnZtNTNoeFgreU5nZEQ2c3YvL2F5NU4vWjd1M2dvZCsrMFAvNHQ1ZGxYN3h0V1A3L2ZuVTRKTnRvLzI4dkRIZmIvWmZEN2d2K3k1ZnYzSmZkenkrSGVQVmxzWG83SmNIcXk5VmIvZTVseVc5ZmRtOWY5cXZEbDJRYnZhMzIrMyt0dHA2UFZ1Ri9IZDZPcTMvOTkzYVJSTnN2eWZhTGQvZ1NIdzdabi8vK055Lzg4Uy91WDl5LytEOGZIcjV4Zi9TOWVmZjI1WndjNGovL2Uvc0Z2K3NMMmtYSjlzdnZ2eC9mVU0rVC9udUxKL3puRjk4TE5zZHNEL1BhN2c3Snp5VHc4TUx0djNodnF5Kzduei8vSHp5dHcvRnRpeWVVZnRsdGYvdXlYOEdNdmlSMFpYLy9QVjZoN0wrM1gvL1BiMStEMkhzNzRFMVBWd2N2OUE0ZS91K2FWSnhXYjN1eU0zZzRYR3UvWG1QeTlHQzNQYnp0RUZxOWtkR05mbWhmOXF1MzArcnQ2MjlmdlN3eHkrZWNCUGdrcXo0SlY2Y1YrdnJiMTgzUlgxV2YvdmVSNHdhci8rTC9KWWovNG43bjhIRFJMdGg4L1hON1JPaTNyNGRWbWlFUHBPRC9MY2RjZnZqdjJjdnIwK0pmaDhzQmp4Z205blUxMkI4MEZhV2FQTFFjNjhLNzl2VG8yRkkyU2MyalkrbDcxNXBIRTVzWDVlM2hqOGxDeXR4RU92cURlZlNzaWpuN0c4OGFib1BVdkFiNUVQbXBrdmlxdWFuOWZXeHdnYUtmUXR0QXRXY2pOL2JISmdyeTRka2Y2SnlSaW5rb0tMa3JiOGg3RWZtTkpvdHhvRzVPZ1NybW9hcnNKL0tvK205Qk9RZXlGUHZwUEpvTXBGT3dOV0pmRnErdWJYQXdybHlNWGRVNCtkdHBGS3JmSS9pZFBIcVl5dExKVFNUT1U1ZlJVakR6TUVWcmR5RjljNnpsQWRaQWxrNUJJbDFkZXg1MXplK0hiZVNodFR6aXRkSEdZUmFxRVR1Zk9CaEwxMGxxbkh4THlmeEVFbjh1bFgwZ2ZJK0NWT1JEZFJrNTFtV3ZxV0txeWJ2amFyQ1BKdmc3Q3p3ZU0zY1g1eWdVRU9mSlpId0xWYnlHc3JSekxXWGoybG9VV3NPMXB5cEhWekEza3lqN1k1VkxDT1pQOTRyc2FYUTBVMlVmV2lZZUIxckptNk5yRFdNbnZTQlh4dU14VHRyWTJMa0w2ZXBZUE5KVUY4LzNqMVUrWW42SHJzSEFSQUdNN2VFWmo5TzFoaHRONXNXZjg1NzM0bkhKb3gyekZodlhqbW95OWF3T1Q2RThhb3h2R0xzcW4va2I4K0JZYVArOEdCMSsydHp6d25LaVVJMVJrQzRqejU1R2Z2bzljaXpqNEZrUDBjb3l1WmRvRjJuakxIWVhFaDhJWnE2cHlzYVZKZVYxcWVpdjh1Z3dzZldUcnk0aldPTnFURmZQQ284TDYrRklualZjK01JRmFlTno1S3BtNnRqbVBwUkh5U3BWa0wvRis4d2Q2RHNUYmN5TG1zd2RYQlhscmpYak5Kay9hdVBESDVvOFhMaldCVG4yREUwMnc5aTN6R3VnS2xpbTJtdUZacGtyUEVSNERvNDloN0Y1MW5EdGo4Mk51eUR2bld6TjNKYzFLaGNpbkEvSE9wOEN3ZVJDRlIzZHdmVGtXTWJHRjRaWERaOUhJb1BmNUdRVTRkOXI2dVhrQ3VpSXh4cmEraDdHcUtLakkxeDRWMTFHMmhhdjJaQVAwbk9peVE4UlhtdWlEOHdqeUFlTW1ZdDBWVXpkWlBUdHgwTGFlL2FNdy9ObjlBRTVkOVc2bmdMVnpCM2JPQVVKcXd0aW9qZFlQVVBHTGp2VzdDMjBwZXZ6WXBpN3RuUUtCTVQ1QTMzNGpOZk54dXRxbk56VWlYNHNKSHltWUEzcG1CSW5WZGJld0R3SHVSYjl0UGx5amF1NWxQTEl5SnB5OWhhM3grYW5JdWRaYnVZSUN1ZFo0akhJTjhkQU1OZEJhbkt2cVhKd0Z4djZ2dEhHRjl4VWUrUWl4NWJPNUd5UThXcnA4QlNxS1BXc1dSeXFDT3Nma0ozeURGWHJPUEJzWTFmOERvOGR2OTk5M1JHNVNNWE1UMFlKblVleFY1Rmo2d2pyRDNlOUI3MFdqczNjQjMxbUhqUlZQRTVrNmVwYVN5b0w2QmdNak5oWHo5Rmt3ZTljNjNLbTd5N1g2K3YvK2EzajB2aGYyT3JZYlZmYnc3OE9HYXJkSEtmbktKTTBkWGJ5YmVua3ArWXhsTU9ycHN4UXNNVXJaMHFPTUR1RjFwQ2J5TktUYTB0N2Y0QU9Mdm4veC9sQ1dydTJYcTZ5YTAvMzJ0aklRNUF3NmVTcmFMMWFFT2xhcXVMbTFSS1BIa2pWdy9QYzFyZWh4ZU9UZVgxSnBOd1hSUHpNdFMvd1oxOFlJbitMTlF6aWdseDZjKzBObkRLc1FiUnhJYVdidmFheUovUWNPWUo0REZVbDgxTXpuOGhTSEtUaGRTSkxjT3FDL09INU9SSExFNEUxaEdjTmtTYnIrTFk0T29KNENGUVJhMWRPUzRqV0F1bVR5WXEvckxsb3N0VlAvbUJlU21HMSs2T05Qd2lQMnVOTzFOUVFoZkpvQXplRFBLek5oM25tRWJRMS92NVl5ajM4VGpLT2c1YU02bU5oM29Gdk5QSU84OUo4dGdZblFtUGZjUTJzUzRadktUeDJoMGcxdm9FTHpiM3IwRlpYMTU3Ti9jR01jd2M2d2llU3pqbDdYckRheE1nZEM1SDVrdldoRmdmNWZDbVlhMThZYm9KYytxNnBCbkpUaGZmSDgraDViS0FnSGNiQmRoTk5YMGZSYkQySzlQSHM0cXVJZzlNb1MxbGpuYmhnYTE1REdUUVg1OXI2MGJIMW9TYkhuTStqMkxmT2thNHFlMThlMHU5dElpM1J5dm01Rm44T3g1dkdkNFo1YUYydy9HUzEvV3RwQzNoblREUVZYdHZSamo3bjZBK016RTNSMnJHTkRHdnU1OFh3NmxxejNMV05GOWhYNXJuQldEODVxWGtsZTEzTlgwdGpMaHhqVGFDZmcxUk1YSHVhRlBzRHR3dmVUOU5Gd1hhVytjTEROMjNzWE9UMGtQbnAvRnZYK1pSVEhvV3FzbkZzSTRiYkZNN0c4aHU1MWFpODRYRWxvOGpIMnMrZW5SMXJobDZvdGNCK1JyN0hIU2J6TEE1VVpMbTJmc1ZyOHBKSXhDSWFNR041TWxDZ1hrNHJPTXZ6Wjk4eU9jY3k0bEI5K2xhK2kycEJuWXdKOWxlVEpSaFRNSkJpUnlqR09XUS9LNzYzZHl3ZCtlTXBQRS9ENTNvOE9ub0RNOEh5NE5vR3ZyRXlQeGZodDNRK0czZ3ZrZGxyb0pwclltSG9lS3g0ajYvbDl3YmhjYkt0UGkvV3FMS3FxM05FeDNNTngzb2NxdVoyOWJwNzF1UlJwSTJOWWFBdXYybUtqcHlCamh5d2RxZlJrbGVtSHY1dkxEZXFPQWh5ckdNdlE2elozWVUwQ0ZMRXViYUduMGwwVW5HakpLTW9FTXc5dGt6OGdWYk0rK0RZeHRwN3VzUk9hdTZESzMyM1BJSmJhNUllZUNjMWN6ODFPV0xOZnovZFdIc09udzFmVmZBTlJaNmpOdVFIbnQxYysxOTlIL2xkZFp0ano0UG9qV0NzWjJHcWNPNXlKdUhiTXhRZWp2Z01PdGJsNU9halRUalcrV0F3TDg3dzJSY015WWRidVRpbmVJL0w4Y2ExdnpGclZLd3hzY2lKZnA1c3BaUDdwSUNsVUp6bFl2MXJZeDRiSjh0U0RyNDhPbUxyMGsvUjBWWHhYVGw2NlB4K2FYM3R5cyt4ZkROV1FudnVqZWM0UW93YzRYQU5MZTdrQ0Uva2ZJeG5PK2RWNDJmYkdlOHZ5RmdDMnp4VnNsbWZLeXRQOWZrUVQwZFh4WUdmRExFZWkzMVYzTjRlQTkyVEs5bmZRSWpqNlhvcEJBUHpBTmFNTEYxQ1MrVEltV3ZOdTdSUSt2YWoyT2ZHZDlhZWFxNjlBWjZ2U1BUMzQrZTh2MnVmZ29HRUhFWm1nc0tqWENwclJ4QjVmMHYwZTF2SDdHcHo4aXlIM2htMXYrSDdDM3NweEpMY2hEbld0VXZWekQxTDNKUjNKbDFmYkZscnNyRUpVdXg1anZLcDNINVBhMy9KWERNL25lMUR5eWh0bTBDRjV4Y2VSNkxKUTdDM0dySXNkRHlySnErTzVXS2JLY04zS3J1V3pPZFVUbzNUWWpzNytRbVcwZFl6ZS9haXRQS0puU1BIVzJxamNJVmVDRkx6akcxS3g1NW0ydU5UVm4rMmNRcFVjZThMNFhBNWtITHNaYzhGRVZ2TVlKT0VEUjAyV1VpY1A4QTJxcmhkTFE5bzlicUxPdTZVSGJhRllKOVptWkpIa1c4cEQwdmhnTUxyTHBvMi9oWUtNZktSZVF5d0xXSFBVcy9DWGdxK0gyWlluamZZL3BoYncyRW9LRU4yVEUwZHZ4RE1JWllIYXlDZFhKbXZkUGFDM3puMmJHYzN4NlFxaVd0ZFhzR0RIUmluWU0zcXYzTGNuQ1BFMHk2OS9qbjZ2YW43c0UwLzVQQWVZRHVpdWx2d1Axek5QcGlrczVPL05XSnNsME8wb2pFL3orSmp0N0FWMmw1dzVsdksxbDJVTm10RGwrQTdUc25kUWNlY2lWeVdOdVVraGU5aG5YTDByT0VHN1BESHA3eXBIOWt6VjBUVjJ1ZSsvT2VBdlhoSFVOYWV1b1RJdzQrRktEaTJkcUtmbmJBTjN2UDhEdjE1OCt5UXNiQzJkY2R2SjR2UllXTFBkcUZ0RUR2SU1wQ3ZLc01mcitiMWw4ZEJiZGplOTFua1BFN3dmV3VacDlDZWkwU2VxRTh4NXNYZzNGeTcvdnVzc1FlRnZZNXRCZkNQSEJ2N2tYRWM1QTIvU281SkpFVFc4WGl4SGM1RVBUVHE3L1R0SVg2T3d2MGdrUTJpRytsbk44WjMxOXFCWFpDYVd6eTJZSXRlaVY4eHY3Ri9PbklGaEczUzRjU2FuZnpVemR3cmQzSnRZejBaNEhNaDVxNFZabGdQcmhiZmo2NHFyajNCekxHdjdLWm82MkU5SGYzU2V0ZnVCamMxc1Y2WkI2bjRzQ0lScVo0eDQyZEw1eUJGK001Skpncyt4V1AxWlA0TXYzM2xrcHYzK2VlTTcranpVdTRQNG1IbjcyV3VGcldaa0FqZTk4cFgxdzRUeTBXaE90dE5yT0ZwWXBObi9jRCs5MThmZCtZbWZmWVF1KzhrempLeGFaemx0YmJuMU5jVno3NXd5WnpCNXJqQzl1dm9sOGFUTzladzZ5NUFqNi94ZWFMbkM2M0dSdTRzaWE2a3RtVHRzeHY3VDllb1lSL2NjMTZ3cmRKeHIwMFdVdUgvelY4NTQrZnJScGtaNW13K1g4NlVyanN1SkRFY05VakZ3MHRML3NrL2JvcVFyeG9MMTNJNjcwa3lIamR6cmN0bWlYMk94MTNFK0w4MW4vcldYbE5mSlBkc0YvdVZqL00rM1ZQNDlNcnM5VlVSSHcxVFg5cWNvUys3eGsvalpDL0ppSldMdGZQWHp0SzEwRWN2YTY2UUEzSitGWElHSnVrc2QvRTlzalV5eDdwY2x6VGllb2Q4RmZvWU1nREV0dFlpYlN2RndXQTI4QWY2Umt2ZVc1ZE1Na3h4dnR5SWptV0tXTTc0WUN5aElPbVJzenZsb0lnYVkzdHNtWm9wdHY5WnU2WHd3ZlR4RFB6L0VOcy9pM1BrQ2Vhd2lLL2c5LytpUHJoOWIxQmZyaDdmYTlsRzROYzdxWEoxbCtZeFRLcTQzbzMzMW0wZm1sM292cnM2L04wT0h3OXNqTlI4Q01kNmJGaEQ0Y2E3SzFzTTYxMTFtUG1wQVhITzZhdjI0WEZBdG5EY2EvZFIrUnR0U0ZieGpHMWIzcmQwTERmZmZpeEdSL3I3UG4xV2l6dVJaM1RLYVFSeDlzSytSZElwMk03TCtGeG84WWxyZjN4dTc5cGQ0eG5uMkRvWDJ0SWM0b3l2dTBqTHBWaFRzWTVTRXNlZUlVM2xNM2VnRTc4MGtkWU94TnFWTjNjeDR2SGYvQzM0QUsxeFFVYjRLVVRoWTFzZmE3SjBkbXhqaC9XUHA1cXhQeloycTA0OVJkZEJoWGhvNnpsQmgzODhiZHNycVdPaGZXanJ5RlRqM0xWbk8xKzRiRjZTMGVYbHNmSE1tM2ZMSlF0VDgramFzK3NTNHJiTHRzekFPS1d4YTg4Nzc0U0EzZ01USVVhT2RlRzhjZmZhK0FPZEsyV21pQkYzbm9mQ1RqYXdMWGp5VStQNmtveUVodDhJL2k3STFXQlc3UE12NzFlUW1yRTdSajN6RS9NaUJxT1BwZHdYZEZTUHdaWFA0enlMUi83QTVOaTltelgyTGtqTnF6L0E5cWhKWTdKY0ZLcWk2MWo4bnZIN3krODBZaGFYYWRKN0pwbzZrUFZEOFZyeVFZcTQxVUxyMERHampuUGtudnl4ZVhDWFBNVGI2N0hGMWxsc3hJeDdkVVpsbTNmcUMvS3V3cmFZRE53NFNNUzlaMm0zZmNVeFB0UFlKNFE4Q1BFSmUremM0aDZqUG1pWFhCejhnWGtNRlNrTzFlaWJKdjkxbjVXWlArZmJvM3ZlMmZtOWx0OTBJNTVhMnZVQ3RSWFVXVHhwdndlRjZoVG1OQkhnNzNDdVhvWGhmdlc2aTdCTjd2N2lIVWhqZ3RoZXF2YmNaT3lGTHJ0bWZHakx5WUxIY3B4NlZyQnZ5WWRnY2s0dWZuT3M1YW55SVRkN2Jhd2p4ekorK09rRjJ5UFlOMEIveFRjaDkvZ00zeDk3WHdoNjdYeEd0bWc4L3h6NUZzUlI1NFd1cWRtbU5BNzk2ZXRlNXFUZmtRbjZ2WnR5TVNpLzg4bXkwVUlhdkx1dTdaemx6ZlZ0NVMzLzJod2t3UmN1dkcrWjlaZ2VJeWZCUU5sRC9xdXg3dmZvUDN6dkJ3SzZobGpQSzRYdW5lMGRDM1hZNmRMYVY1WE1YeGI3aU9mTFkzdm93SnlEanZ6STVlcStHN3Q3UjBlcTVpRVlHME5EUlhuSHVLNmVuYUZYRlIwOGUvNU5lMVRHM2wyNUVjYW5HUnVIb09HM2s3dzJldkpzRGR1UEhmbW4rM1Fpc3c4dHY3Q0lENzFheXJsalh0MjUxZ1ZmZjg0N3VSOGk5N2R6VUxVeDB1ODBiQitxRDhPWlk0ODY3TFh1UFBqRUt2WFgvWGt6c3E0MHR0SXZKelIyODl5eS9WTTNjemsrRGpyc3I1N1krcUg5ckh0emUrL3FrMHJHMnQ5dCtoRGtudW9ZZHcxUjFmQ0hKNTMrdW5RS3hxQi9ZditSNnB6RmFLMnBUNUZ2b1dzZ29LT2JTMlhjMDdPbkVlUjlCanJuV3ZNOWlYTkxCOURuWU45STExQVZ6d1VLMHJWMWdlVFVQN3BlOTk3TjFUNHp1dVZRbkplR2JCYnhrZzdma3o3L2laSFBzY0w3QXdPMWZlM0dITGJ2eG80T2t3WDNqTzArTXdVOWV2TFh1eWhjUHoxN2VIMGZkOUdjT2QvM1lrZndtYmtiUDVKV0dCQkhlRG82cGI5VHh2NTZ4cDUxemJXSVA3Rm43ejh6UnhwWDdabm5acEsyVUtIVk0wdk0yM0NJL1pmR2ZJL01mTm9JUjZxdi9RSWpoMzBjRm9uZGo4azUrTUl3QzFVeDk2emhkcExPc08xM0NuTHM3M0FuZGoxcUdMd29PN2kyRWJ1cXdqbmdLL2JvOUhteFZuVE9aYTZ1dVE3NGV5VTJCYjRUcXVKeklJakhucmtWMkJKWWh5cjNqczlNSTMrcDhuR296bmF2SkwvSjJCc2Z4UUtSUFhLZmVCU085Y3daekJRL05jNitVTXNQSDZxWVJQRzlTaDk2S3JhajlESi9DamFqdFl5MFhIcHpMZk1jNUFUdFRaQ3hEOXNncitHY090RzVwYXhILy9WZlBRak9jSFhwd0c0bTBoSy9LeXp4aUNiMmkzTnRQTXRjWWFqN1NSMkJYcUtpeDlNb1ZPTTRwSjg3Vy93N1FKU2ZnMVFVUE10QVFTSWRYY3ZjQlBsRGRBczNHUWhvNjIvUXNZR1pMSkRaRUNkMlZSTUZUN05UTU41MG9iY2I1K0FkeEh1QlFWUyt3N01Ed2VUWTkybmIyZG9mU0lCZGZJWTdkeGFIOG1qbnErZ2F5cU1rR09zbk4wVjdpQzJuQktXdUphUEVIZWluMEphdStMOTl3VTE5RlIxZFU0d2RZWWFDd1RSNVhveDJlcm11dzZzamlHZlhoaHp4eHJYY09MUXVuS1plc2dCaXF1Y290SVpaUVBPdWRFMStFZ3pnRFBDaDVickpldTRMRnpRWExyRm5jWWttUitYZklFYXJtbzlnMnk3cVdFb3REWE9mb0tack9FYWI0QmFoNHFFYTd5aHg0UG44MWNEUFhHalJjN1ZteC9yZm11OUJtNGx0bkR6QlBHckpwaGRoenNSc092YTE5QjJlcWR3K3VYYUV6MFpodS9GQlNueVlTU0xwSUovMkRBWGJLVUZJSzB3T1FCVVRMelhYNFhpNjE4WXpxSDV3N0hua0xDUmFUYkdNL05SRTdwaFVHUVNwZVExVkpRL2wyM0xzcXVaRGNWOFVzdXpaczJ0b21UblY0eTFjVGZGM0xXbGpzUUtzdjFKbFMrSndFcmV5SmF5UDNrSkxSMEU2UktGS2N1eUYzWURmNFZuRFIzK014d3Z2QkQ5OUlrdnJJRFUweHhwdVFDYXZ1d0tYSmNyYkVEbWdJNlZkT0RiT0w4a29lVmt2K2Rtcms4Q3pyY3ZlSDRUSWZjSjNRNWo1MitrM1RUbDB6Z1dxQzFyejRFUDhIRTgxWTZ4WHlwalhFOFN4a2IrZEg1YUN1UTV0UFF2SG04TlNGZmVlTlJ1K0pGSWFnTTdsWXovRjU4YzQ0YjNVaGVISlQ1ZlVScEtjeWJKNmpqbEdaM2ZCLzZDMjRmVUZmTExaMGJQY1ZNYmZVVTE4WCtVRWM5bWNiNVRJcVp2N3dwRER1cFRjNzBZV3JPc3hFYnpITUovYXZvNTJlTzVMVmNrRFlkbVZPeW1xSzdMbnhSRHdRRzNjblVUeW5pV1dNajVWTmwyUk00NTcxL3g1TVVyZXFYbzZlYW9JK2JCNmZqazdPYmJKZVk4RUl4b0loeXg0VXM1WXgrRTdZU25NY3RjeWo0VXM0ZSs0QXozMnQ4WVN5eU5naXdTRkQ5VVkzOG5mYUZ6Z3B5T0lHM2R4eG1jbnhlZkhVMFRPRnc0STN5ZmExc3o5ZFphNXRwRytiS1VZNzNOd0xjYVJiWU5VT1lZeVQrUTlOUkRnNTB4eDdRc0cwaEQzN05yeDJiUDFJZGtqdERGVjhjMjE4SDZQTGg3MmMxVVl6OEsxRmQ3RnR2VjFGMDJ2MGdIbVY0Nkg2Q05pWjdpeHI2TE53bkpmL0lGaEJvSzVNVkl4ZjBsR2crbGEydjJjWjRVTk5YZnd2Z3RpN2o0WmNya20yeGxnUHgxdXR2Y3NzN0lEY3NuR05xYy9NRGx0cktPaVVzZzBkVDNJejVHaG1nOE1yamYydDV2SVY4VlRvT3F4SSt4cGhSckJvMERkZ2tyWFlpR2wrRGNUc0dHd0QxemtnS3JLbFZML3AzUk1UMmpUVmRXa0FTYUIrZ3lsYjFQYWNWakdvamwzMGVubjU5RFM5NTVWMml6UHhBZEVtNWRteGRpMnZPY0dycVUvK2lvaTlRdnNYUWN5ak5kTDUvMEZQM0F0TGVuRW82cE1US2JBV1k3TkJOdkpyRnlTSElhUkJWaTNLK1ppWVplNnFzQ0s3UHFycXphUmx0eXVycG9NWUU3SWxmbk1UeHJueU9TZXNSNzI4YnRWTVcvYnI5WGVZQjBDT0xWMFNHeFU2bGZmdU9jaVQxV3VGUE45OW9VNXViZFVoTzBGNU5ndUNpQWZkemtGZzNua3AvanNTYkc3eFRiWTZEb2xQaVRrZldnRkVIS3NlZVFMVGpTOWpzNFRXZUw5OUlKdGxFWjlqTVJodXdMZnF5NVVKQ3FjTm9iY0l6ZEpSdjh6R1pTK0NON1R6RStyWExGcng4dml0eVN1cURFVnBMUzJCV28vcW5VSlZYSHYybm9WYTJqYlJkVTZqZlhZVDBPa3lRYlU5bUE3cnJEUHlQeUh0WHR5a3FMVFJNQytQZy94eWhYWWJzT1RxeTY3YkgvZTMrcklzV1k3cUZTczE4UlVhMklSRElPYkt2dUExaHJVeHpabnpvT0I3YkM4aGhGdlZNODlRMDFPZFBRRWM5ZzRxeHY4MmZPaS9QZk90WitpWjNtSTNOUkZ6cUIxcmw1OHpueHdyUmtmcWt0c2R5YXZxYWlzVkh6UEdxaG1nelhtODJOQnpsTy9uMW0zMlR6TGdSaHk4em5OMnFkNjFaNnk5K1hSemxYUkd1OFh6RGNoYzJ0ZzZDSnRZejVBZkNRSFd6dDE4Zm1TOGVmRGsySEh5Qm1ZSE1GNDFOYTN6SE5xSVAvOU5tY2pSdENvQ2ZxUWZ4V3ZVTFo2MjdkOHJBT3hoZEd4MURrcE9qaFdpQnIrRHNXZWd1MmQ0N3ZMczNYazR2VWhtTlVpam5VSkxYeVB6Sk42NVRYNURsT2xYZVlxZzN5VXZFQk5reDVqT2RWVjh2NW5iS2N6OVVURjU1b2NFMzJwT3BHV21OZVh4THpDL2hUdjJNeDJqcTF6azQxeURwU3l2aWlycW9IWjllcTJsWW5kUWlzN3h6b0tiQlByN1ExZ2Q5THp6Ym1TS3RaemhQMXEzNXp4YnVwbUszbVVURHFxUDN2MFV4WU1acnhyYTJVbEp2TXU3SzhVMWM1WmtMTjdvYkcrWi9HTWU5OVo0V2NXV3FPYW5yMDNwVk13TUVpVnVYVStCbFZGdXZqVEF0emFhY0laa3Zta3lITnpwdGk4dVhnRkxMTkpkUkRmdUlmcnp5dldqclVEbWpuaHlZREJnNlpHVXU1VGI4d0IvLy8zLzlHZVNCNmppSWNXdFV2djNCVjhJSmpYcFNwZVF6WE1vWWFON2dub2xvSFdZQWVnZFlVRFpVL3U3anZYRHFyMFRXYWZQcmhuQmVicHcvdEd6amlUZzNpYW00WTAzeWl2aGltYXk4MFoyLzRDeVBZUyt4OWNVYXRWMUFOT1hCc0JmcERKNWQ3YzQ5cThGM3kxWmpua2ZZL1lCZ1UvV1lhNjJHL2EyTXk5U2orQ0hPRzE3MS8zeXBjdXNIa2tsa2YxVDFMRnQ1ZFA0WHh1emw1TlRsd1kyRGFudGdYRUNjcmF0eUtPZlVBclUwZnV1dDkyQ2tvNW1WMThlWGd1N1hHRmpiVjM2dmI2WHVlN2FEbkE5d2w2Y08xcDVLWmlybzBoVm5LbCtZSEVzNFliNGtOSnA5QTJyaDcydTBpT0lDOHEvUFhCdEJiam5TU1M3b1BkWE5pMVo3Q3BWZ3RhbDBIalpZRjZpVDNySWZJdEJmdW4yTCs5dm5OT0lNWlRqTGs2azREUlFQMnNBelgyQWpoYmsrMDdMQVhzV2U4Njk4MjZaOERTb0tQTEY3cTQxSW50T3FKVTNMdG05VDJDbTJGaVJRblByRjJQYnMxMzBYd2h6YzFOR1lPOGhyWXVlTlFPOWhOc3o1YVY3a2Z0U2NuZGdRazE1OWd1SjdIY2MzM2Zpak5vVDQrYXZEdFY5a0xqN3Q1S2dsUFlzamZyYXlYNEhOdmEvdGF3YUo2YnhPSG1OK1BteDErTG05ZHJFSXY0dHFlYWUzOHh2SHF5aU0vTUtiVDF0WXQxQXNGMGY5UFVBM0x0RVJzN3AvSEsyUXo3MjZSMkNPUkZxQmdiWm12WG5sMWZMZkF6NnZ1SEFDZGlRMTNxVWp3NndoSmtEdXFNYWpoZzVubkNCZXVURjdhK3VJeDlMV2Q3Zk1adjVnWmJPV0twbXF0ZDF2em1URHlncXMrcllteGtiYmRNYk5uTzBDMzlNVjlJcnk2V08ydFdzS2JBMlo2YmtqNUpKQ2xJUTd6bkVBK2dQbXliYjhDQ1d2REM1eWx5azFWK1U3ME1OZlVKY3FTK2dQVVo1QlZ1eXlqSVpWSGZ2VXlvWGRiTStRalRlZmFHZGR4TFVzM2pkbzVyK0FzMTRQVWM2U1R0cnBWdHJFTnZEV0REaG1mcXNtZklWNG52WGNqK3V6Vm9lSzBzNWV6Um5FNndOY3B6dzl6WEVDZXNhZ1JwWHVjeFlqNHo0aUFOVWFoMDRGQWJkVVZ3VndNdkJlaHNpRGRvc3ZZd2xUVVdYOGZrMWQxVHNBM2pJRFdRVzJJNGF0alBZeHN2TEhHT3JXOWQyNWpUN3pGemtONi9HOXQzejlrWGpOY3FwbGpvUDhya1U4cWFPZldzNFJ2V0dZVlBERGpoa210Z1NYV3Z0UFlINWg3TE9URDZiTU1NZjljZllGMnFaNjY2akJhOEtSdW0vbUtZaHJMa3hWZkQxSzNGRXR1NzBvOGxtajhIWmN3WVBVTE0xbzRwQTVETyt4dmwrcHFLeDJVcW5zSUNIMURwaVJLcjAyQ3JPUVpDbkxuYlVvZWtBVWZ5SXkvSlNKaTlMcS9UWkxUV1ZQSGcyZlBJRng2aTE0R0VmRFRiZVpiTHRXV1R5S1FqQUMvS1BFakYxTE11cUpDdmNJek9ZQjl0eldPb29vTzdMSFhvYysyOE1QNEcrSWVteFB2cWhXSWJESEorcUQrNUhKdDd2N0NEYUF5eUhvOG9NUUdIMnJsdVlRWnV5MGdqL3BKNkZ0N0xjNlJUMjQ1eWttU093REl0alJJUDIyNVB5dDZ6bEN2aHF0Q1ArSTVaVmp3RmxNc0NuUUJYeStyK3RvOS9KYlVjR1lQUm8rK25ZNjdHSm9rL2lYNW42L0EzSk9lNWJOUm9hdmZHQ3Q0N00vMVlZZkFoOEQ1aHU5c1l6b0Z6eG53ZzJCZ0o2L3hUeUFPbUlmTlZjK3N1emFzaktIc3k3d2VzRTJKL1RPcUJBR2Y5SkI3OU1WcjRnc2daS2RxNzltd0lkc2NySS92cUxBNVVKZkVBVTR4UWVRZXFSdTRQUnQ4MDVTQzlQbDNDdnJ2T2hQaHpqUDJNd2o0R3JEZkpWU3NrRG1uTkNRTVIvdTZUTWw5VVdKcWpwdEFhazRWRTZvOVRNY2UyOFNSdk1yWkpjWkF1YVJ4U3duTk8vWUYrMEFmdjJXV0VJYTdVVFl3UFV0UHpNSWNpWGg3ZnpHRXhPWjFza3NMYzZmM1h5dDF3L25oVzRJMGFaNnFUSFkvOWZ1M002ZU1aNTFqRGpXTmRUbGlXS3Q0ZDFnZTZ4Q0crRjFMdVdIR0Z4RTJkVnRTdVppMCtFbHJuQy9aeENuZzR2STVNemx3OHU5Ync2cWtvTGUrVk1mWjUzR3lsQXNiZW4vQWMxdTAvc041Y1VyMEp1YVB4TkhMdE9IWUdjMUxITUo2UzNKYXFyTEV1dG5oV3Z3QjJzdnY1Z25MMktyYXp2U1pYc1htNDExbm12OEVNaGRoZVNzUHJSRkEycmlvZUE1NnJ2WmZVR3RUWDlxZk04Z0hwL2lRL1YzS29jRmdYK2ZaQ3U2VVRDMXVXWlUwOEIvbHc0d3M4K0hkTWZPL3Mycm9HdVQvZ1h5THNlUDVBaTU3Wk9IR0s3OG9TWTR1Q2ZITjBMZnlzODd2ZmM0UUxqODk5c0NuaVZ5VlAwNmJGU0xnMTlnRmYrTXkxZURDd0FDNEZ4TkZZSkkxTngzSEEwejJTUndtWjV3UGtORFU1M2puMjdEVzAzTlN6bytoNWJPU2V4YytEMUlULzExTGxISXlueFhmN3p0em1tY1U2c0hLcW1qbGhQaHp0YUt5WkdTUDVEV092QVFkV2tKcDd4OTRRK3dNd0RBL0FGT2hZczl3ZnpLNzRzeEQ3K21PSVpVQ3V3eHZycDlBS2Q5akg5K3hwQlBmVnFLRXp4ck96cnlMdWxlWWFYcExDaDNXellFdnp1bU1kT0tqSVBRQVk0bU5YbmkwWTY0akdINzVweXY0RVBwSnFQampXRE50c3Z0MjhkenAwV2tET0YrU1VLY2JnR3FpWExId2krUkp0dlN0cW9WUFAxcStoWEt0Qi9wOUowbEZ2UEdaazQ3RlJuOWlXOVM1ZGRpWjdIeFAvTVJjQkEwRDFBcjVyd240TTIzdlluZDJobGc5YzhCdlhqaHByMEpIbksyTzZSUjIybWZ1S0ZBZmJHU3B5OHRRMmJlMVRxRlkxcUszWUcyR3NySzlCTFJkemgvNXZyWDlMMTdaMDZHME1HSTNIS2hDcll2SXA0VlZUM2IxandiK3h2MHF3QVltVUZPeUx3SGtITmp1U1hwZG5tbE83alhzcDJCZm50cjZ0NS9sS3pHWFN6UFUxV1IvWm1LK3Vhb1NuWlRBRFRPS3F4aHRIeHc4NjFNandQYU1COTVaNEJWemdkcFBnOTAzcW4wWGF0dEIxR25sK2pjVnhsQVRDYk9kYUJ1K3JTL3I3aW1kRmszVnNhME05c2k4OGxNK0h1Z0tvZHh3bHZxVThUQ3pqRkFwRHFGbkQrc3hKaGdmSGpwLzhRVWhzZlBEUGRNSkhsUE5YUjRpUk96WWh2NGpIUkRFNXI5WG5vNFI4dGovQUhncm1FWS8vR2I4L3hlT2R2UzNMeit0eG1Oa0NhaFdTUUJVM2dHTWptTEZkb0tLMWw3UDN3ZDEyT2RmSTUyWmtYY280UzdYdWdzZ0hLZWpVNzVVUFQ4Y0RXQ3EwbmxobERneXZFMzRPNTFrem5lYkFraXJPT3ozUXZCTjlmaFhyWHRCOGxGYmwwN3JPZmZtZVoveGM3Q1BKZklHcFRqUTUvaDhmMkZFMXVJUGU4N2RZRHNNZ0pWZ3hJcFBCWHBNTkV0T0NlM08wY2ROTFhIQVkxRGdySUsvR0hZcHpNMW1ZMXg4TGttT0QzK1NqWGFpS3I1RGZTZ084My9TNXpWZ3BjSXpVOVZWM3pyYklEZm4yZTdIZGJoMlMrcXF5TFczOWNWT3ZNQmlWdXQxUGNIU3lsR0k3eDdObko3RDlyWGxVWWlwK1JkL2dlNGNEZm9pRXpUblNHdkVhdzJzd25oNWRWVHdVdkRBbHB5S2NkOHFmZWNNbWFma0JSQzhjM0VVakJ6N1F1bTB0bGIyL05yWDdFekNtcVlMUDE5R3hMdnRYSm5ZVzVJV3RNNi9iNVlDUEVIT0dSWm5CYnBJYVp1Q2pxYk5PbHpuTUlBZjdDTytsdEh6YVVINHlZRXZHY2xEOGpkM2JqTERKb21zOWRxbTE1QXV2QS9GVjRxUExyckdzUS95SjZBektzb3R0SDhGOGVBVXVxU2pTa25qMVU5a2Y3UVhhKzhJczlvbk50WHZabmpmUFVGKzcrZWc4WTUvR3ZZSmNJdmk3anZOQitJUkFUb0FkbWZMeGdHNm05VFBmSnJsWThpOWdHMnlDYlRyOFhvdmFGR3VlWWdtL24wcGZjekVrV0gra0kxODE0MEJZSGw4YnNkSEpkaVk0ZVlQUlhFQVFoL0JzWTFpT2RVeStiL0Zkek1ZdHZKQ2txVWFKaFMzdWVhM1FVZU53NTFtem5RWjhSdExSenlGWHd0SHZiUndidlplSDJvUUZScWVlRDgxZEswU3JKNEt6MTJSOVpWMUhoeGVULzJPNk9ITS9yZm1tOUt0VjRPYklWNHZSanRqS1JxckpHbkxWQ090akxralJvY3h6eVhyNU95eVBIdWhBbnZmbFVUNlROeG0yYlpreHZNZGlYUFFyNk1MQlMzNGk2WDRLdWNWckszNC9CcTZMUGY0M2lUT01kcEJQU2hHV3RaTkwvSTRqWVhVM3I4L3QyUDQ3TVh0MEpQblZ1azdUYWN4bHp2QTRFVHc4V3JPNXp1SXVxdUlnZGYxVTkvZmFHUGlLdFRyZUF1Njc0NzJOWjlUdUlxSzNOeEdKazRCTmU3M3pPVGZqYTUxNU5uV0l3bkY0Q2lEWEZoeTlhMHp3WFRWTzJYSTliL0xKUGhkK216ek0vUUhrQ0xJaWw5M0xNY3R3ZVFhcGVBcHZNcjUzNU9hSW44YjVYSGIxaFlmdW5NaDJkbll0Tm9aTDQ4RU4vbWhHYmpyemFLWFB3ZjFTSHEzR3ZRSjI0bmdtdCtyYXNMOVl4Qk9iZkNnRlBxRDgvWlR3WUROMWZaTUY4ZDA2YW43STUzVisxaHBQY3JNZUxHaHhCYlZyOTlweGVwMzMxYW9HdVJIZkpuS3hvRHd1OUh6WGN6VnNmS0NNKzFHY04xTXZTUEpDdFRvK0dpTnIxUFpKdFRQdENDTHcyV3J5c1BLcjg5R3hpTE8xYTd5NWtrT2s3Q2pScnFHRStLMUo4eERnZTZuS0ZldFRmVngyNklCWVJFTm5Kd1o1TC9ZSmloaFAwbGtYRHpqbUE1YW5iaDZRQXFlQzN5KzA2cTczWmE2dHdyM0FQZHZtMWVpb0VSN2Z3aTZXZHlYVVBoVnlTVEFnOUg0a25TU3FuSEhld1ZPdm1qRzJYZHhVQkF3MzJMWGJUZVFzSkhyKzM3Rmo4ZnpMbWxsVEk3TGU1VDh6Zm5QOU45Y1dWcXFvUjVMQkQ0STZrRVZSWTFMcDFvSXZxd3VmUWVTYjJyNHUxamNtaW4zcklnVmJQVjR0YXJnVDZON0J4a2VLOFpUM2dFMTQ4SXJ6MTlIMW9CT1BkV3UvYUp4bTQ5cjQrd2Jnb3FsUElzMDVYdEhHWmI2eFh0OGp4UGhNZzA5RjhndFZYcEx3d2lyWWo2VlkrMlo4OVVON3FkZndoZmgrdDl2Y3kvMngzR0hwUC8yVUFZOTdkSExDRTExYnZ4SjNweHlaKzY3QXhMQ3ltMkg1cm85eFNYTXk4U21FR21tUzE2bnVvWWU5cGhpNVkrRjU3cU5RRUhsZm5kTXp1NHlLSENqVFJZZnpoZTh0ckEyNUg4OUZ0NXM3YmFBWjFFM002K050MkVXTk94UGlRU1EzZS9PT3JOdGtrUVpyUHovNGxuSjByQkFGQ2VDL3k3TlQydmlKMXZmZENrc3E2NkFqSmhZZis2bXlkVzBOOEFaRnJkREVBdHZranUrUnZET2IzMnpQbDR0OHk4eEovS0h4TnpuZWVOQ1JSdWVDVk1Gci9NYXVRUWZlbmRvK0dweGxMUmtscEthZXJRc3NkUkhwczhIa21ScDZzU01QMFZ0eldlZGF6MGNKeUtqTUh4eHJHTHVDbVJQYy9td2Yyak04dmtPOVhvN1JJZFJIYXRRd3R2UmI3emxsK0t3L05yWktQbm83NTlEN3ROMnJvNng5b1hGWW52UEgweU9lVzNGZVBOTHg2VHV0K1N3K2o3U2FEYzIrdTRQVG1QbzBXbEpoN3NtNXJIaU9OU1ovK2t4ckxZcHhQeTlHU2VQY0pPMzE2Y0xZNy9xdzhydHM5ZVlkZG0rL3Z4M1JhdDlmbGt4TG9DTW1WTElOY3VrTU5PajI3RXBlL1JDNXFyZ09jakYzTFJjRnFYbDBoQ1dFTUNnZEJMaGZ2aldQWERzK0F3UnZTOVM4Lzk0VlRjSlVDOUx1UTJQZ0U4clpXOUx5V1lESVpUR292SzE1d0dKUjBHbzNxTW44Q29wSnQzdzdDNm1aS3JpMm5wQnl1aEJobFVsY3FuTVVDaEFpd2VZUXVOYmsyZUN5WlFZdE9hNC9tenQ2bGhoV3NMY0tDcWNwaDByc0xKb3F6Y1VyM3NiUTdoakw0RC8yVHJ6T3NhK2liNjZ0WDR2MUNsTXpkMGlKS1I4QXZhQUp6NXdzcERoUTBSaUxmekJ1UEJPTE9GK1lmVXo0dWJFdmRDK3hDUzE0bGprSXl0OWdtZEZoUHEwMVY2RnNsSFBOejk1M3ZFWnU1dHJoZFRLQThrRythenpZakhlRStQUFdnSWFjUTFXNWVvT1B5OTRFVWxzWDlLbjdVaHZUOUJSZ05UTTJ1MlRpREJCcXBYSk5HekIxc3JZYmNEdndlRHJTU0R0SzEvWE9QcExTMWI0OUxOSmxuR1BQM29MOEhIV2Q2MGx0WFdlNWF5bWNheEkzYWJLUS9taWVKUzNSdzBuNzdKeDl3YmhPaE12SjViazlLeHV1WUhKMm9ZL0doOFkrN0JNTmNmdld1Z3VtQVBOc1BBdjJXMm5DUkJyTitiWWx6STgwVHpNclNyakMvZXVhVitubTJkTmpVMTkwenJjb05TaXZmZjJLOTRPUkEreHFnRzY0RmJab3UveDRUbTFLeDVyNXNxUVFKd1p5MmpVblB6VzVVQkJ6b0VYSmgyOHY0Mm5mZk1ycjE3V2JNZ0hYN0Y0Ymg4WFpvdk5hZHA2M1h0a1ZPc3hTdm12dnFhbXkvYWZIMFhCM3VtU3gxRDN4NTc4UFNyM01hemp1V2dmajg5L0gzSytUcnJ1MTl3d2ZZa2ZnMFNTOTk3MWlEaFFMK1ptNHV1b0YrV21JM2ovckxDM2ZKOXp4WFhaRVE4YjY3QW1zQTN1ZWZ5MGc2bzQxV3dPMUlxSHZLT0N1KzVJZVRlRGpBUDVXSzhFb3FBWUp6WjlOZmx2b3M0NjdadXZhOHowdE83NzdiUFRjaVpBdTZyTU5YTlU4KzZvNEpLbUdEOXpKS3IxVDhGMmwzbW12Q0Rxei91MnhlS21ZZE5raCtLNlp5SVJlZlNKTEExTEtkSTRLK09HRWhCUGhNMWMxOTlpMTdOdmpQdDNacysvWVRSMzRBLzB0SU5RZ21Xdi8yaHFGdHJTaFkzMXZ2MHBaQy9MaG5mWk1CVXNvM1Y4bzU1amhNYjk1cXNnSGdwbjVXNEFncmttYlM2Q0V1SHJXRU91SEk5eXJzblJ3TFlUWEdUbTJ2dmFLaHAwQXB6aEhMcmpZWWJ5QzhPTnNoKzFHcjI4OWxCNFp5TFdrYi84Qkx2S3VYZHhuajRMTjBiMCtBcE1XNlJ2dnVCNVc3RTU3SzN2L2lYMFd3Q3ZLODhtR3gvcmt6N1ZkYUJrNlNmY1BFUDdvMjlQS1ZtcXRSeUgzOXAzbHpqNmx2ekVJTFZsMmwwOTVZNStLT1hUb3JkSTI2cEh0dFEvM0JEclNNRitaUHV0N0YwbGZtLy9JdTVpL1E3cW50TlVYZkFWUlFMMzZxdkloNzBvUGUxbnllNWpzMzQ3UXd2MTMveGhHcThPL2NpOXRGdlRMMy8rbkFMVDd3aEJWVFNHZjlwcjZGRGxiYzROSG9JM0RVMmhkTnBwcVpsRG9ra2lKcjRwckw1Y1FYc1hWUXFMTjJhREYrRGxJUlE1YVNRT1paZ3pKelhyQTlLNDJ4a3pUczBZN2Q2Wko1Zk5pZEtGZ3BtWmhXRkVjMkNMK00xUjBEYmJZVTBQWXkrSmROVVRocUxlWXNXeWgzbDBzeGpSb3VBR1NZQk9odnFVOG1OWXdEdkdhcWJRaDJ1TVRmaWZ2cHdWWlBwcjdncUZnandQR2lZcm1OcnRvYmwwR2pvMnVjeUMxQ2o2YktMQ2E3OTNTRnE4OGRJaTdST3lkYnZ4c0gyRGFaL2JPNVlUNDZPazVrYWFrZm9qa1RXcFlJQkJucUNtRHZySythaDRveGdIcUcvMkJCREUveHdMREl3L0gwNlAyUkhOaDRFUnZLRi9OVTIzYktjWW9Kdm5XUmk1QU5xQyttYzZGeEsvWjNycGtQZ3oyQVREb3BXTFhrb3FmenhIRVU1QWFtVi93d1JXS3ZoT3pXUGJ3MnJzVS8vaThHQ1ZVeWJGLzN4SzhvRTcrUHhrbDFNaEluaHRZTUphZmtERWs2anljblZ4N3RQNWMxcG5mVmZIWW51ZlcrdDArcXp3S0lHOWQ1Z0NxK1M3SnhjbXVGY2xOVllhd2xtd3lUVGJJV2l4cW1Lc09yRGJMM1dNZVNGMEtWa21kY2xybkxrekZQYjY4dGEyQmZCdnFmQnB6N1pGaE9UNjR0cjUxRjJ3c3UzRkpNTStoR1B5cTd5SHM3eWJTVllMWHFOY2N0TGx0Mm5qU3VuTzNJTG5qZXVkODJZRCswRFdNY3NwYzd1ejRPbk5LTitXMG1XL3BrOWViY3RySXd4Um5MMm5sbHl0Wk9TNVRrOHJGOElXVk9aMmM1K3lPV3NFejhNWVUrMDl4c29Vc0VEd2VkMmpYMWV1SlkyRWRhSEtlS3VhZW5WSDhXZUU4Zks5ZlZmaDU4L2V2cFluRm4vd1VjZjVBTzlCZUpIRlExWCsyY1Q4bFZvaXNGOEZGVU01S21EdUxJeUY1YjE5VnJxVzhMMWc4ZEQvL2NKRHFzWk1QNHhDNDQvUnMxZEpqSWx1N3ZRRHV6NEtENGZ5UHpCdnJyYkxIV2FXWFIvZnNIWDVuYlM0MWpGYUpwK1JManVJSndXaUNMRkVUZ1hmU0RGL2o1ZHFYc3REcXZ6dHZjOG9SdkFuemVaMXZRVmRyZkYxOUdJWC82ci9tOTZ1M1V4S3M5bjBYL2ZzMjNTbEkraUt4bGJMdHVTQ3c1Nm1zOENIR0FwSnZmdDE0K0xzT0puTWg5WkZvRjJUMHdkYmNGeVFQbis3SkV3OWNjSHNqV2taSWlSNGxLRmExSGtxaWVRQzFqM1VVcWtybXArYUdOc3U2WWdFdXlmVFUrT1NyQmpXVXpBRURTQ2xKbnd1U3gzYkdvazc2NHdqRHM1djNSaVQ3SXVsYjE3NFo4V1NpRjB0b1VOcVZHWEd3dnlBY2R2N0F2THJXTDc1clFLSWgyRWVCZjZmaU9SZ1l1V3VaZThmU0FjVFI5ZTRnTlRjZUUwMnBHandUTU1TdE1Yd2tVOUVUbmVyTVZreWdtUWhhZTBKOEN1MFpha1I0Q0VtbFVJL3MrSmFaNFl2V3RaVGNFZUo2cEVnTjhXVU12c3NFR3BvclhHaWh1Nk9XSlVBTUNncFlrdEJxdm5ndGxtVXgrWVpFVlc1RkdObmlFZk1UTCs2bG52bGd2QWY5d04zcVVxak85M24zanZMK1d5NHBaanpaTmJUMC84SCtQQVhISGpTMUlBY3E5WnZrQ0ROb3dOUkJ2RXA5NTA3Qy90eEpsZlVrYlJMdlB2U0FvVXZaSkdQdkpYbXBtdDQ0Z25KMkxCM0xKT2RaNXBYSVVKTThGZGEwS1B3dGplQlAxOGxDZzd6Zy9RZ2xrRTkxRUgydzc4YmpXcFROaXhhazRTYk51TE5FY2FFbVR5T2ZmQWNJY2RtMVdTMW80NkJGUVhaUEkrR2pUekh1U2pMdlh6Z2JhOGVXWWlkRmU4ODJNdGVlZFJKeWRaRjNFY0J3UmdqSFVqTWxNbExwNjN2a0Q4RG5aUk1OR2hGSFdGNldQVVpwWTQ4SG5RM2FHeVJvQlFqc256RUErdzIrOHY5KzJlTDdrR3Y5ZjZrVng3ajI3MnZubXV2VXZKbHJhN0M5RDNQRC9JYTVUZS9OSGNYaHAyaGVCVFNrWEZBSjNxTjUyYm0rYS8wQ25SNVFKZ0oxVEtscEgrL1FOTEFuN0RpWGQrempKOTFxOTU2a3p1ZzdVTUlNSEZ2ZnVCYWh1Q0psbkZyU2FHMVVwOGpjR21yeHV3YjlNaWxKL01DWmJOSjh0TW9aMGJBc0NYeFdEcXNKejcxWitUQjhmaFhyNVkxb2Y1NjhvdkE1My94N2N2ME9wVzdWbU0zY2x6dkxIc0hETUZJeER3VWxkK1ZhMldOSlFVZTlDUlFrWjFLV3FTcEhXb0lDSmExRk9OWlBwR1laSmUrbjBMNkZIZXNmbWlweW5tcm1vWUN1TGcxWlFwajRxYUFvbTR1VTlpdnBkWmM3OTQ2RE5saXVIYXNlbEtEcC9sVG1odlppWDErUDNuTGUyNkhKVHd1ZC8wMTY4eTk2dkwrS2kveEZESVI1eG5QQkhzSjdlZjlmeG9waUx6cEZLQnk4anl1cGplM3pzWnQxM0Y4L1R1SVhNQ0kzY3VlREF1UFNOZjhDVjlpSDk1aWQvSUdPNzU2R2JQYXVQMDJEL0NQdmFxVXFpdlVIaTlhOEk4Lzd6K2FoSXkyWE9EK1hLTVZITDEwQzBJcUgxaEFvWWU2M1J6cm5oc0lVc0ZEdnpxbkVEQ3hHYTIxc25MVHhiT2NQZ3NnQldxU3kxVmp4UEhKbmpIWGs0TFdUSld4SDRQdUI4NnhwaWFVQnU2NnVNd3FNMER2WWdGdFlFUmJITlFQdksxUy9FNm83R2RzaCt0WmRsSFM5ME1iQ3RaVGN4MTVEUW5EVkZQTmYzSEY0VDRySUc3blRTQlFsRDhmVGQ4N3dYeC8vdTdKdFM4Z2ZTSHZYSlBJRDdkaEk2NnB0WVRNWGxOU0FIaGpnZVVHNWZrbmI4MUhjL2cyY1hkRk9DOTlGZDhtL1p4bnJpVXhwdDFUekZLZ1hSR1NzS2k4TDFaaksvQVZOZ0FMYkhHcXFrcE4ySmhkOEwvOEhNRWNmMndkNk45SDc4T0hncVdic2o0MGRtY3NzODFXemlPQVJ1aE1oenJDdFIxcnZYNUJ2VDZOUU1IT3dqU3JiOTlaZDFjU24xRzFXWW4vdWZTRzhNbGprNXZtSGxsYWVOWHNmenpTUVRpNTdub1Q0RkJLYURGcCtoTjlqWXR2dTVDYlN3Ylg0VTlueXVJVWYvVVZzV1k3dDM1Q09vWktKNHB5UzhrN3pBZG9LWXB0NlFlZ2dTV2t1bE9RV2xGV3dMbjgzN28yT0d4VjdxS2x1UmtwUW9RMVo3RmxEYURsSFN6Qmg3SjZBOXVBL2tEUExybXZISFlwdDNGbmYyZHk0dHJUM0I0aVVWK2JucUlwMnozcnNneXBMMFNFN1NWVlAwWFYrc3BPenZmSE1GcFhLUHhBQm52OWZFUFdkZjJxa3R6dEtaMHRaR2NsYWFORnpDU3VBK0VGQ3Z3ZlBnZmFUck8rU0VOOUJhOUpNdEhWTkdSMmROOHRrQ1cxMTB1Vy8zWUMvTk5wR1ZPWFdmYjVhbzcwRHRJS3B2dXNDRGFiVzMrNEM5SExYTTZBRnBNcno0ZGlrbE9ybUErQjBCU1QwVVJtUmJFbmNwclVSbmc2ck5WRGIrQk9yK0cvdWYzUlp1MmZ1UGY1ODl6cjVOclFxVHZEY1NncjU4WXpIOTQ1alQwRUdXZXA1WmkyWXRoL1F1akJwbGN0V1dOdGRvODFLTjJ5cEozT0ViUlhEanJGT3dHZjJRL01yMis3WTA0aDlKa1A1aU9kMkk1dmRYM1lMdE1VQ3dtZWJ4N3BZVThzeVl1elRubnpod0FleWxPTHpEVlJJQTJNSDdZOXA3V2s5aGdJMnl4R3lqRnZ6V3RFRTBKWTNKTHViQUFWTW5UNkpsazNIZTE4UTMwSjdWTkNoWXIySHorMFRxOVB4bWV5RDJUQjBvc256WWdqVTkxMXR4RmlVcHliSEtGaU1qc0hBd0w0SGNnZWJJMUNQTDBiSk1qVUxQN1VHRFhKVEpmT0w5b0RZRDk5T29kUy9iT2REN1o4RnRKYVExcVEwZUI3NWxpaTRDMEkxQVBHTkJkamRmWHRmd1VyR3M3V0RiWUFxQmdyMnlTbzFjNS9TUXdkYnZQYVVrcU5vcnc0MDh0S1FMWk8vU1ZuZTI3cnNYdjFUeHUxM0xzUUxvYVZnVTRmbWVEODlheFlIK1NhYUxrb0szanZhOVd6YXVxNzFUQ2wyVXJ6T293dlROdXNLVkNuTk5rOHF0cG42M3ZYT3VjR3lyVWpXSFB3bVpSamtWSTU3bjNlT25OUmNPemJZajFLUWhpZnRhZlpVSXFESDRPOGkwckpRUjlpZWE4aktEdXN6a0NHcmFtOEJOc1cyTXhOMERsT0F1eFV3UjBMTm5kRE1KTW1BTWJLaTBidXlvcThERzBIV0N6OHlhYU9sWjV3LzBHTlhhRURiQ3QzWmp2bjZkaUtHejhuM2s4VVBSL1ppOTIyU1pLT2Z5djdmT3VLclZrV1BYUEpYN3p5eXZ6eFAyejF5bGYzNUFCVHIxYnYyQk9MWDNEZFZ1UWFEOEJTa1JrSExSZHZPZk93dVpHZzZkNEYxem41Y2Q2ZEovbDdMcnMySDV1ZXBpa0FRTThRUDhObTdEYitQTjE4TlV4OHRuc1JYODNISHp4Nm4rWVFiU3EvTFpRL2xINUVwYUVNSmxMVVFBeTVnazRSNmhlcFpUZFlPRTR1MUw3bk5zeUw5TUJUeFpiN2tsU1V2U1hOdW1XbVF0NHFMTnFQSlpNRVh0Q0JpRHkwcFEwZThnWmp2YzBYTGZKallFdStrbDh6SitWT1FvcTFuUFhRL3AycGYybjZHVmQxSlA4Qm1iSjJoZWtzNitnd3Q0UTdZN2c1U3RBNXlxR2ZPZjd6dWh0UEhUWTJTcEVXM2Vhc05XVVZqa3J1RGFiTWRKSHpXTi9ZS0RiWVVTYXZqWG4xZjBvNTVnam1jTUMwZVh0WmNCM3FoYUZGYlVuam52c0F6c01iU0o2OWFSVEJ0TFlNMEJCcVdpanFQZmxacm44Z2RkSHNxNmdUQysrWmFldXlrTTlxRzhZQldjRDlrSjN4dXRlU2NWQlN5dDZEWERYcVJhazI3L0FhR0twWFFnQWVwZUFENnVpY2xEMUlGV28xV0ZHTjBEdlg1NzVqenZISHRxQytmY3ZlYXVLcjU4TU1pZEdnVFlwL0NaNU1FMEkya3hWWlBMdWJHL3ZmUjhWOWR5aFh5cXFMVXhmN1BSL2VTbk9ueU9SUHJrcm1wQ1ZUUGZXZXJScE9aM05qUGRxc1hTdEZQNVhOVHZZc3RIYUM2UzlSVTVSeUFUSlNmN1VvSytvUTdRQ3ZvaE0vOGhOOTdsb3VBaXZvVjMwRnQybHQzWExSWGVhRHR5ais4MXRYZDgvUVh4MTNlVWZPRFgrMWJqejVsS0U5QlIvVEQra3VxekFaTmJ6aldBYVhpS2xMdUQrS3NnS1IvVUVhNFlBdUluYzNFaHVjTWZ4RGRldE1PaFhhK1krTzBIQmhZQjI3cmxHOEs1MWlYazVzUGs5QkNlK3ozUEM5R1NUdlhlbk50OGRpT2ZzNlh6NWdBeEYvWiswS1F2QS9kN3h4UEdVUDcyUDRDM2V1QmVmK2hpRHY5cUtpd3FUMHlBbHZnWFRsOGYrMktXS3Z1YncxOG44UysvQXYza2wza08vbXNmTTdqWHo1TFhVaTFabzcvcnJHU3UxczhBdTE5UXU1dVF2MzA0WE5jOGxZc3pOR3ZuSU1Lcm0rVjFHTUh6eDY5ZDRjM2NCdmRTUGUvTkI0R1hRNW44LzJ5cXM4c2c3b3hYbndtcXRJTTlsazM5Zy9Mem5zMFp4VzFaUEpMY3RRcU9icTVIaTBjVFNkdGVlRVg3Mjd3OTJTTk5nN1pCM1JkMWRMQ0VsUDNCajFiUlZ2T25JR0NtaitkN1IwTEhXaWJDR1pPZEl6eWtHbmpjUC9hZ3M5clFUdHV3bjhrNFB1aVR2blhjUzdZdFRyNmc3SU1EZUs1ejR0aGpScjNRL2RDN1ZrUEIxZEYrWStGaUVKMVNpak5oZUdwa2lkS0FmZU9QZlBNVXQybllpay9sQzd1Nktxa1JjOHZuT1dPOGNLejN0RXRvdzNnbFNnRmNkbCtmbXh3Z2F4Rkw0K2poNms4U2lyZlI0dGVYa2ZEYVNrclhlZE1QQVNxZUtTeHV6YTlYZ0xscU94M2t0c3hlaWFQQkpTVHl0bUQyRVZod3hmcm9kTXFFeTNTYWV2S3pubjN0cXYzc21TL2VqdXQzbjVmYmNOc2wyd1A5Mk5WdTg5em81MGl4VG9BeXZxVjBKbnFpcDhhWjE5QWdDLzR2eG1IeGZBTlFrNmxLSTMrQ0FxK1ZVcFgwYVcvaCtIYWVQWnNUZHBoYnQ3SGRWaERMTmZZSHJuNktscS9oNmVwVmJEM1k1Z0dSVzd3Nzgvck1mSmxLV2ZQcGpINDdqaGcyYWE3aFFwdjQrakt0a3ovK2J6Z2grYnduMEsxVitlUXNoamN3aFhlVjg3b2U4SG1tSDBDckwzN2ltVlpVMmNYWHkyNzBGR0libXZwK0VBd3I4c3FERW02ekhXcENaVlFIelVLWTNKZkdENzdndmFPU05McmZ0U2RiaTZyWVc5MkFxaDFLeTY3UzdVN2luV2FGdlhPUHh0cDQxaG92MXAwZFcrYjhjRUFybVJhdlV0VFZGMXJ6M2E1S2pveEMrTFJHWmc1MEtnTzBMenNGUDdrbm9KVXo2QUxzWnFkSEZUQndndVNqS3FMT0dGbUo2YU5tTHFiUytaYmlIdEpSam5UTmJuMSswYkhaTmp6U2c0YUxQWnFBMHJQTU1MN0xmS08wY2RJUE9qNmFITEJDZzhRdnBlQ2ltcEpxS2lHbWlxbXREczNPWTd6M1cxV2V0ckJvSlFEbGcwZk9tTXBlYWhVaENXdnFTbTR0bFpudTFjVlBsVEZBMUNnZGNBTFRGVjhjNjE2bDlobVo0SDJGU2FkWEtYcW9sbDBYUEdoT01qRVp0ZGxLcmU3Q0ZRdWtIRU5vSEJuMmU1R29DcFlyV0ZYWXRpeEgyZGZNQ1EzZFRQczl1QTVGeEE0eGtUZUJybEU2ZHVXa1dkUEk4YzJPTWVhN1Z6YWNSWkllTlRoeVlVU2htYW5nUW9lN3o0WlBEWWpYYjZVZXp4ZjNSV0dweUExTjhiWWhCQ0NZY2ZJR1poZ3FyYkhQQ3E2Vm5EK0FPK1Z1RjB0RHdpUHZVT3VxczZDOCs3bmFMSzBkeXdkK1VxN2czbm5QNzBFTmQzL2ZLZ0xlbXR2V1dwQTVwblFzUmdLbTNPMm16NnpOc1Y1b203WXFHdGZTSWUxb3Z0RWYrZTJZMmQzQ1ppYnZpMkxod1YwRGNmNkVJcHZCeEwrZDZmSnpzaFZFUkt2OU9maUhHbUpXSXo1cE12eC9KVXpmcjV1bEpteHdDNUxCU0dyNzRsNUROZTc1KzQ5cUxwMkxwL0VKNXVrcHA3NzlvdWtHa3cxU01YRGJUbHdNOWU2Yk1vQ3ZSc3k0S1lJK2FveGQyeGo5NUpJbGVtN0lHR09ycld0ZDMrNXRZNm00bThkeHV6dGVCYlJoVXlYN1NmaGp1OTM2TTVSeHoxUlMwSGxudTNHb1dvK3poZGRYVTlLK2Z5ajNCTitOclc1bWJKRXhrL2pDUzBtTW9VV3YrNmlpV0J5RGtsUG5CeEJFVyt0RTBzMzIrcDBVamZaeWJwV05rT2JwSXZ0b0tnT3NkbU0vTzA4bXI0NlBldlJvOWRaZHhKVkhjZTc5UHRNN2xtdnNYdnl4K2JCWGZKd3YzU2Q5MExPeXk0dWFtSERuQ1Bmd3VacElYdWpVM0czM3JNM29jcWZKN0pFN3pvcER0WG9teWFMbkc5TE4vZUNkSVB2c1J0NjNoV2s1dGF6WjF5dzNldzFsY3gxU2J2b1RBWnVIQ1Q0enRjZ0hOTDN2RnM2czMxbk1oQ0FzWjZGcWNLNXk1blVKME9VSXJiUXEydG4wVjViMXpiV0U0QmxpL0QzcWp2ODVwczJOdkxRTW45QmhvdTcxK3k2YTZwdXZDcGpJN2RrcUViRmF0SG5QVUxoOUd1UFBLbU1YOURzV0ZXRkdncGREZDJ2UEl1dmRiL3FsYyt4Y2NDeTZWcjhPUnlqSjgvV3NLM2MxU1hwWG5saTk0YUJuWndqN0lJRitHN0M1MHdwemhLWkc5WUY3TGpyWlpmVm5kWjE1bS9MV2ljOStqbElrWUR0N1RuMzFLbEgyUE5BeUF3cGhKN2o0K0N4czB2VEFldkZ2dmYzd2JHNlhjdGc5WFpJZmlaQlg5MDBqU3NXTGVVSXZkWUgrYnhwSEpCZXN1UVpOOXVxMzlYbXM4eVYxTnB5eW4xdDJzUURWTjJ6ZVlFUzc5VjZmMm04NHJrV3o2andrV2R5UVJPTUl6T08yY20zZE1JOFU0c3BROHQ5N0Z5ZGdxU3J4V2pkWVg5ZWZLQU5hZTkzT2psYjc1ODNDRnQ0YmJhV0pmVko5RzlxOVQ2OFRrVUw5M3FNdFhNZGFHQ2gzdDRlWXNMajZiZEovajJwemFzUHYzUnozNHE2VytrS2JjZmxybHpFYnQxdTExM1dJQlUwalVXN0d1endyTjJGMUd3akJNNVJzRFdQY0xIbnRPNlgvclpzQTBQd3dzaUJOcURvNmd1UVk5cG9LcW0zbkVTdG12YzZJd1dwRDVvNTl1aG0wS1JaVDlPaWxwUHgvbndIcnZKZ080OGNRUUY4TGEwOUx2RE9oUUZLV3RBV3JkSGZEY1RNZTNHMGVPMlp1Rys5OWVCWXoveEYxYXF3RlZ5cHp1QTNiWHhtV3MwQnhSdTA1bUZ6Q3dXbXJzVHVqcVhyWktNOEdVL2lpODNGUDVZOFVFcVNWb0hKS0prdmphZFhidmdUc0d3eS9sM1ZDcDZsYlp3UWlrRFNFbDdXYUsxZ2RSRzgxd29JY05GUGRabnR5bC9vNUw5NTBuNnJhSVc0d2V2Q0dQUDF2Z3NWWHRBUXFqeDhWMHNvQ0ZhUnVPaTZmc0hyNDNwT0ZscWhrWGNVdUxwcS9kVm1vSyt6VFpjd3BXdFR4RkNMdG5nMFZ0N0lCNHlxZUdtdmc5cWdncXhhVXpGR1ZEUFlJd0duZnozZzlkRTFLQzlaQlBYNmo3Mi9JMzl2R2dqajBrbWF1SGJSbHRXQVdEaGp4SFMxcDZMOUNJcVlzMUV6c21wM2RHdnNldHNoVTJmeGZHc2VYYlVJZ2tySmJHMGdQNTIyVzFiZUNLYjV3Z1UvdjJXY1RoYWtYZVQwOGFtei9XVFpHclhQb2FuNkF5eFh0b1JZTnA2Rk9icmxsRkpNeGYxdFdqdURJL1NzenBudk45cWRIbS84L2wybnRIWmVCMXE5TlhrcWJseXpDa2pWNzBEajVLc0Z0bVY0dmZIOHN5OFl5NUo2dGMvUXJ3TEhSSTVWdFBaeTFyN0NlclF4bm1TVWhLcTRkd3VNSGVTanoxWHIyRjlkbDFid21aRmo2NUxPaFJnNXdyN1RlQTRGSlF1ZmdOVU4rdUs0Q0kvWGZZUmE4T3N1bWoyYTE1NzM5ZmV1WVRDb2Q5RUtkM1BXOUROdVliMW9LZnRBaldQMmptZVlvNGJMb2wvS2UwemZqZnNka2duMU9qSjZEcVdkYTEwT2srMXNOeGxVd1k2SlhRVytQY0ZFZ1R4YWcrMDBObytVUVcvdnk5S2JhNWxuYU8rdW5wbStjUHFWWlFwdnNwY1Jsc0o2K3o3N25acVJiaWNsWEYxK0Q5N0NmUzh0dkxGemJlQzZCcHBIaG5kNGp5ZmlxK2pOWFZSOTlrUGhJWnJ6K2hNVWN3cmZpOEpSRFM5UVNiOW5GODNxcEJNMFc2STkzZjFFb3NSR2x6MEZRaFMvaDZ5WTltU2dsVnh2Y0ZlQlhTSkdPZUh2YlJpbll0VDQyN0F3UkIrWEcrUGFCYmdPMUFzZnBNb2UranpqQzFabWVMeGxIVWlJSEVIY2tBeWRMb1hRMzFQY3VBVGN3SWRxelBRcjFTSnRBNTh0aXM4MEFxUTQraWxSQU9RNzJEc2RFdnIyQkxJa2lhdWFSTkRMSmo5VFdtUUZpcnoydk9LN0lXUk1vQ0F5TWVobk5JdUNmM3VDUlBDanZ2WlZCQVFLK0h1dkhCNWZsTStGUzFZQU8zekJUWDFzSU5vekZBeG1vQnpwZkgrNHFidjNyQ0ZhQ21iUmtEQ0J3N0NWc0hJZitBTjlBM05DMWYvalp3YXBtZUpMeWhzYkowOHdqK1E3T25JaFNoZ3ZmZUdBL0FRYmlnQVd4cGZHbTJzaFJMNVhmalp4N1UxeVEwSGcvMGVyc1lIOExSbDNIeDFkYU04NFgrQVhGYkNBOUhEMWlQemQ3TFd1ajZWOWFPc0VlTGtBSVBrUnlDVXNrVGlzWGIzUzZhWHVRYkhaOE9ySllnVnFXUERuTWp1cEhwQnJqNTZyREtTMExZaXdBRmllems1QmFwNkNmTGoyQlZDMFYwY1FvZmMxQ3pCeEdjY0NYN2FGWEJmSjh1TC84VnBPWk9tS2pZalF1c1NGOFFaOW9HMHQwa2tCTUtYUnBObm1NZkFXdzFyaTN4TUR1REJjcTdreTJaUFNhSVZXQmRpUXN1WTBrbGRsRUFJcy95bkpwRURmVnVZM2poQWozNm9iUUZocCtodGx2akNkNjFLWTdWeUxqL0g4UXRvTDNCZElNZk5FbGg0bVZpMXpkQWlnU0J4NkFCOUNhL2ptcCtMQVQvalVzOHk5TzU1V1VjWmY0a29PVjVmZVhnaTM5QlVMdktPOWdKa2UvYmNjUVFwQW9xUVhRWGVoQ0g3ZkU0MkVOVUdVWXdsZkpqU1FORlE5YU9veUhMdjJQTkpnbk9JWm5KQjh1QXRWZnM4R0lib0tFSnZFWXUxQUEraGo1dEpuaWdEVkJrRldkOEFEQllzYWtQRHFXZUZ4WVQxZ3d4UjAyY0thWXdldkJNdlFqRS95M1BPN1VEQ1RVZytPZ1FncWRXeHpYL1FYS0FJQitIdGFzdm5nbkxDRFJacTZobkpGK2tLeThrVUJ6N0RRemJwTGkxT2g2R0dEanBOdGlKek5iTzlobzBmVzNpMEswTlhObnNyREVaOEJiQmhqbVdnVXdCenJkMUZYa05DOGFQSXdjK1VSa0xZNDFobldqL1RZSDNMWW9XQzUrZ2twVFhrWG5vTlVmRmd0dEt5ak1KY0IwZXZ0c2ZCNzVDcmNOeHIweVZ5NUpMd2hwQ1ZBWG1FTUF4V3Y3ZVhrQ0VwSkJJZnY1R0NzbjFiakRTMllINTVDV2JxR3RnUmdROWNDQW9Ec1Z3dXdRTWZER1dMUEt4UmRGVVdJOEQxaW44eGJOa2kxSjNyNS9RN2lQVjlYdUoydFhBYlBnNHUvNHZuQUhnZHYxb0FQbnhkNC9ESG44ek1PVUFCNU9iNnNTV0pBeGxBVVk0MTJsS0J1UnBxY2paTG5SekY3WHNRRjRQWTdVMUQ1SFlLN2ltU1Q5eGx2cnIzSk5Ea21Ea1Y5dmgzRjhreWhWSHZlVnlzM04vWmlXT2lybzI1UENTSUNTR2ZnbVgrUUhodFNGZ0x4MFdpejRFeTNLTm91N3NMU2JrSkZEMmtvMW80MXBmei9vckFDZXVmai9kU1MwY2FqZTN0REJ2cUsxVzRGRlY4cjRnbmEzTzhkWndQUDR6Mml2TCtybDhROVkza1A4Tm15aGN3K1VoYlFEMnRmTUlBMkhPWkI5Q1VLQnNZVmlPYUlyY3ZZMDZDVGE3YnVSSlpPaFUwYWxEWXBvU0p2MjV4bm9rK3hYQXNIaEIycWQ4a0NmNjN4M2dmV2daRmhJUG9TUVg5TlU2cnJTUVBJeXJaK3A2bWgvWW05T080aGVmMWJaV1p3ZXgzdWFaclkyMHl2WlZ2emZlUkZyQSs0SnlpMnVDYWpMYm5qUzBJOTBDbk9BdnphWEI5TW83S29jVHZ0blU5RlNGa1daUlNCeTJ1dE53OEp6dVAxTElsMDhMd2FaQUsxdnhNUWZ5L3hEUXVBZjcvdkV6c3UrbndXZ0Y0ZkM1UG82aW9XK1RUUzR1VUhRTm9HNmt2STNFdncvQUU1cWdwTUdUSXpRSlhrRWg4VTloK2dLWXRXRzJZV0pOTE9zV2M3MSs2WEY2YVphWk9ZcllwelFCK2ZNN05ueEdhcDdlR243c005NU5IZ1Y5TGVQSjNBOXo3UzZGb2JqcnZHMXdDK1Q2cTdrUGpIcE0rUkNPOFptSW1IN2RKeHFjUCt1QUZnM3pmbUV4ZUlWdUlyM3lYbnY1U292RXQrMCtxMzJONTJVN1NkYktGWTVSdjJlWWl0VXlHMVp2Sm9VM3l2MkpOQVZiYUF2aHdiQi85eGgzMHNnZ1NqU1VmNjk3N2tXdTRMK2lrY1Q0L2hPT1pla2xGaTJqTUVSWjZDZVF3ZmQ5RXp1aHdORlYwZDB0N3dteWFMZ1o5b1BYWVFLMmNsd2NKZlh5Y21DQnNJMk84R0g2b0kvTjZGdmk3dVJscXNWY1F1V0lRTkpIWW1NdkZMWHBMUnd4VGZYNnFTNHp0OWlYLzN1SXRJRXIvSERsU0hLQnhqZS8wQWJUYTcyMmFVM3lsUThKKzdQcXE0V2JiWDZBQSt4dE1sZGxKekQ0bHBRVGtIOHZBdHRIUVVwRU5FaWt2UmFWSkg0MnhjTzZaeVJ0RHA1aGlkcWM0c2svOTJJNGxkcmkzNEpkeTNrdUN3QWJid1ZYVHdvRjhrOXJrZkRrQTBZeHNjUVZCTm4rdElLSUltNzBjei8vSWM4WG52ajJHT3BXdDkvd3dVcUpmVHl1THhtZnpyZTVlMEt3dnVRMWZqWjdQVkh4VkIxMHN5dXZTY2xlWWFQWDhNMFUzbjAxRmwwVndIa294dHYrZWo1NVVtNHp2anQrM2thSTBBYWRNa0hHd2tlUnVJMlllR2pvdzZ2OStWNUhNZ2dYZTRoaFozS3ZRelRhb1dCYWFWM3BZTkdydnJSUmgvMThhem5mT3E4YlB0alBmaC94WGVIeGpvQmdEZzJ2SjFuNXJuT0hxdUpkVmxnNFArakdsUlBBdTJZd2NpMjN3d20wblJYdElYWmwxbzByUDVQS3FmT0NEYUc5VEl0cXlLTkNzR0cvWlpGUStlelJhQnRoTzAwS2V5TmI3bTNEWlpBNWtzZEl5MVRWcGd1YWxuRGJPUXRLNnF6a3IxT2JFcnl2NkxqZVI1RDhEZ1JxVURnM3lsWjYwR0xzRDNNclZsQ3BsZ3hrdnNYVnJoMEViY1l2djM0QkE3eHA4TXpHdVEwTVlSc3BoNDFzTUpmbC9rQkJibkdsSWQvbGFRSCtmRElUNHpsUFFiWW9KUWRRR2dPVWdFRDBueDZEd0tzUjJtenJFOWdpRG1ZOCtCWk5KaDg1aGRWU0p0QXB0V1hISXBBTmtnMXpGWDVHL2R2bXFIZ3phbThTaWxzRmNaRzdGYzE0Zm9wOTE2N2kxRTg4ZlJzVDBWSHA5VFNYQnpyS1RRKzNyNzNhU0kvVnlUMThJT21yMHUrZG4yTnRxWGtGaWJwSFdkTU9RY0N4MWRXNTlUKzRxZnZTNGZtaWhmUUplVGZPZDFDYjlmdG9FMkJQZzRkbTNJZjUwTHBIcEJycjFLeE55MWxBMUJTcFB4Rm1QcFFCVmpuelB6QlNDdE8vbXBnZS9QRGxDRmtmbVdlUXJ0Vzk5citKWGsvRE1GNkhWWlppczRXcFZ4U1c5bFhBdWN6S3d0SGhzZnBJaGJMUW9DTXJiU1l4VDFvNzVMNHRZNjROWWFYajBWcFdFM0lqd1ByYUVVOE9ZVndIT1BUK2ZwNDFOWmJVZjFGZlVicHhHeDllQzdlMjA4TzJsUE5Yc0R3SnFRdXdJL0dxV3JCWDArTnp6NVNELzVnL21IRU90aEt1NURpMGV2cEtLaHU5S0FxWDZnOGU5MnBVWlREMEs3UmRyaXJjaVAzbHJYRDFWbHNCVXZzN2lqVW9VaDBJQy9mMkFzelhYcXE4S29xc3NLdTZWOWw1UitjTWY1N0xjOXlyc01Ha0JOSzk5QXZjUXJDd0RudEkwcDloMkdITlpmazlUSVNCTUcycERvdk91cEZDSVZrdzFmbWpaTWliNlZsUWYwL3VxdXBxbWVVL090WmRMR0Q4dERqWkJuUUhLMWt6VG1mT3ZTQ1JBak1RcHorSkxVL1czc2E5THF1ZHJuSFNERkQxU2tzWHYzMUxodjdxdThhQUV3RzNuTjk0bEE0c01oZTlzZEQ2dFBxT21IVzBqUnNlWkZuZlJIblpvTGJvZ0ZnUllQejQ2dEkzOXJMRnpMdlhaUVNZUG52eVNRWkJZQndMYkFxbjBuVUpVY2V3bkwxRXdoeWp3dzF4NzJiSExKTDFmMUtaVE1KOU9lbTV0OTB3T0Uyazl6TnA4dlo4cFBrM3VmS3EyTDNtRmdjcFNiNElZMTN1blZickZGRWdyS2NKTGVFN0dJbDZaQzE3SS9hd1Y4QTM3SnQvRFhvUFFhUkZ5SHAxQ2xGdnkxL0QyQll0WXl1Ylc5cnY4dWIzSWtTREZrL2JIbHQ1MDJyWGNXRG5sanY0djVRUm5Rc1dwZFVyUEtDZngreklzUUhSbXprV3JRQ01RVFY4MHViN2FJREVPYktqZEZEMFY1U3lNaVFyVGErTUJSS0RIVTdDM3BiMWhMRWE4ZElFenU5R2diTkgyMEpLQ3RhUXFOdUJvWXcwREZNbTgrT0FUbDgydnZycXdzZ3BRcUVIZVB1Mmc2bm9rVmQ4S013NWFpYjlPV1F1b2xEdkJZeCtiWlY4WFlaYUpIbEFycjZOSTlaK2ZKV3F0VlZxYXlHbDhlcFY5RUhTWGI2RzIxLzR4V25TV2tQTy9PK2pqV1pkOVR0bmFmamlob3JJcTF4cy8vY0JrYzFvSFMzck9OS1VHZmFCR2JTU3FSTUdPaXgybTBZZTJOemFPWGozYWhpcTFBSlY4dFJqdGZOWSthYk1TK2VzNjB4NmVTMG8xRUJUZFJkNGxjVlpyMnZOaGs5UGNzR291V21jQjdVOC9XcjZGY2xOZVkxKzdXalhFYzVHVUp6aEhLZCtUNk9oSEVBc255OXZBTkZGRlJOdEtSKzRMSVFVa0gvdTl5ajR6aXY3dmFhdlNVQnRhL1YwZFEzQzVIZTA2MGNqOG1LYlJqekpnN281UG5vSlJGSHRvd1BkYmtnVzBoc2dWclBkRms4dDhoS1FVcTF2SnVHdUwzTFkxMHQwME91N2RrRy9XQy9KZ0toSUo5RUlBNlhjZXAyUzJwbTVVTUQ3ZVoxRzg4ZSswUGRPVFR5c3g2QWc0YmV6ekNSbTlvenhhaDlYNXkzMWROMmxXc3dmNUZyNjk3UUlrbEpjaTRkZTB4OHkyWUluVXdCNHJBTkp0a29KVnBSeU5GZTd5bWhtQmlrUzZaTUtIYmhhRHNzV2dFMU5EV3NDTTZObkxQNGhwQlZxM0JubDZKUTNOOVdRRE5uQnI0cjVaeWZtZnRObzQ5MnptcEdBZnAvTlBXandaaHQwR3FwSTQxakczQmlBTWhUbnhCeWZINHRQVlR3aWIzaUNySXJpUkpSaE43TFdCbmJlMVBycXBjUFZVL09iYStvYjhsMVNpUTJLczc5ck1QSFpsZHRucnpEcnUzM3oyRWZzZC8zV2Rlc1BwUE1mWDU2b1ZaeXpxcnI3OGxySWwzVWwzOW5mM3FHWmF6RExxSmtXQlpIeVVHcVhKZEVuQk5TVnZ5R1dDeGVwL3p1N3MrMThiL2QvVmNad0FtWFluNkc4QzhYYjB5c2dFR1lidGIxYzR1c0R4V1Y3Q1dTNm8vMENKZk5XTlhOWE5OSlFrd0FGZkpVdWJUamtiTU9NdUNHUmJjMEZHdC9COEZ1M3dFdE5VVEJNUjZhd05zbUpBZ1JTY2ZFWmVqb2pyNjJ6dVAxNWtDLzlHT2FzeGFmeTREWW1INk1VeXoySFFHd0dLa0VhYnBCc0FLMkdicGZta0gwSGVEK1lIZC94K0wrYTZpZFRKZmwwL0tvN0hZOUxDeXQ5a3JLVXV4RkRDMGF5NWVZeFBGdm5XUmdxMGVyK0FPbVozOGRCYUhKWE52clFnQkdHQnJvRGE4MzJNOWM3QTUreGlkWHg2aDJDajNCUjJLZzREdGR2RzV6TGJNV1UyS2pqeFVCeVNVNVRWaEV4UWR2NG5wT3BUc3hCUUVnbjlQR1c4M0gzRHRpdnZ6TDE2WXoxM1I5bjU2aSt3ZnV6Zy9XWmwxR0ZKOWlJQzFML0JuWHhoaUl3Y3JBanlPU011bEt6MDBrYlBkRkMwL3lUTXA0andZUy9zVmJlK3pKT2d4L1BrQkcrVTFSV1JQOGFXeDhZWFpkVExRa1p1YXVXc04xKzRDNW5Qd2FHdU9JQjhlWEZsQ3F6RitEOEtYRHFHNkdHTkJnN1k4c0g0MVJHSlBCcHkyUmdmRHY2SlA3LzkrY1prWk1HZnc4NXEvL1RTVThSd3lVT2pvbnUrbU1uNitmVEYvbnZGQlVQTTNEWjIvM0RLVG5kZWRMWjBZWTFjREduYUtlUDVNaFE0b3BEbjh2ZDFXYUc3ck9WQ2VrNnpNMnJFcld2aStsZ0s5RldHeVVXdlIwS2hTSW1pb01xWXgwNWUzVzZCQURIUnVYVEtzbDVvVlRhUnFxZDNpQXRwMEFkM0ZPY0wvdlZTVlBCQ1dHWWxSa0hockVWOHRNb3MvYlI1MFRCbWY0TkJjZStRaVhhMk50Y1ozTzBuUkdhOC9Oa1J1VnB1VUZGR05lZHNFVVhvbnZUeFp1NzYyRlRadzZyWmFDTnhzM2ZIdSs3WER4SUxxdlVNVlErUkxwTkFQdTJyOTJMTU90N05PSDNpL0l6eUpkYlRDRS83bjZBeDBEdUtFSGZOdjB1ei9wdzJlUGs3S0Q3YTlLTFB4Mk5CNEx0cUFqUTBVcE1NNDJHNGlqVHFMVUUzTnRHejdLVXVzdkRUYlk0Z1FSR20xV3ZoWVc0SmFHd0xhbXFCQVJtako2R0g2R0YyS1ozUWpEY3I3dUN1ZWVkUmt2ZkVkdmE0ZnU5c2xNZ2dHcmVNM245Mm1BUC9yNSs0dC9ic051Qm84OFJLSHFuc0tVdTVZbEFqOEJRT3ZVaGliV1J5b1N1SUJjVExDaWtOYVBsWEdYNUFQTmNlZWtnMjFobHl3TlErRndlZFlsN09uUGwwbWZQVzNyaUQrYzlubnRsYUtTeU1YU3V5UHBaM3pDbjFvdllvWHBMLzNtaVpyeWZOaW1FRmF2Vm4ybWk2akNlTmxUa2h2YXV4MTdCMGIra2JYeGxqMG1TV1FndG82eGY1WVI0NWxERFVJN0V1eHBqRHpaTXFiWG5KU1F0TzFSejhzUW9EOXEvMWhkUlZCNUJNSVUrdWUxY2tGUGl3ZEtCT3dzaUNsdTVXQzZDQ3FMM2lyS29MNjR2QVBKT1RrTmJxTTZzTHM3aTNIQittNVNCVHhRWHFaTzdaK2RSZWJJdkdSZUJZUWJXYmhlQU1sdXdCVlVoRzM2bll5N3VHRXFlU2pQN0ZNSUlLcG1Qdno5NkhVZjRrYnBvQlRVekpkM3pKelZ6Qi9oS21aaHdNOUl6eFlFQVd2WDh6RitNcit5ZWZxM05aaFhmbU55N1dVWnl6dnJvcmlTVnFVekwyVFpOcEswTnV3bzMvN3diV016UGxnbjFwVzduM0wzSGpXMHgwSm16NXZPZHU5SFR6MCszNzFka3FDejhDREVENWowUHV4cjdUYXYzY0ZaOCtlV1g2dnM3MHYzSldxc2lmNTMvWnlQYitmSk1nK2RnZlI5ZGpma2JYcTZXRitrNTZpdTlkWi83M2gyay8zOUN5NzNVUG5neG0wZXEvZTNuRWVRdXh3RWRxQXBPalpTL2tmbTVGY2RxeDdUZFdSSXloOElDd3BSVUgxRHRyYkdEdW4rNExqc3VRVGhCNTNmT2JmNk85VkpWZjcxcHFlM2VXN3dSaldDV2NGNmpidHphZnBQQ2FDeWZLR0VzNngyRmN2bVo4R2tXUFYxcm9zYXd4eUNlaWJKbkxGWXdlT2Vnbk1VRGEraFVncGVDSU5YRXZmK1lMNEZ1UVAwZHdhRG91Z0RxV1l3dTg3aFlOcEVkVEIvd0J0UjVncWUwSUZZcHprcEd1dkh2NXFBS1ErL252N0NqRjkvejR4aWwwZkN4djBVSXNzbG5ad0xPUGdXUTkvUGRQQ3p1SE9UTXN2Ukx6QnlBOVNjZStyWmg1Y2VVYkhrTUJKRWVpYVdDUnJjMWVQN0p1OW8ydm5zZWdMK29HK2lZd3RQUVpvSk9uN2VlWHFwT2cyUGlmaWRpS1U3eml1UUE5cm41bkpadGFMTDkvNVhyQ1ZzYWVxY1pZbHBzMXloKzVNUEYwcjZuVFZiRXBzcytXZU5TdWN4ek4yem9KVVRNQ21nQXpCMDQyTGVYYnlzVDVLQ1kxT0d6enlRSHJYTWQ5aDc0bjcrOTNWWmRHaGdiU3lkK0tXWmpxUzBtbk83dWZ1Sy8vcmpwdjhqazZlZjJ2WHVtWSs5N2FtcTRyK2dqT2JFeDhkMkxBdWdVSXkzMjJ5US9KOWhCTHNiODRzeUpvU0VnN1pMblNDYStzSkllMmc1Q0RqRUZyWTlKRkthSW5lVi94L1pQRUozU1FrUmgrNUNBcFRJQVo1djZPZTdRTFJYOGZ6S1JIaWtnTFYrK2NBR3I5SVNSU3RKWnEzV3UvNnVyR3ZvZzJFMk5Pd3ZJa0xzSHpaV1h4N3U5TmZTeGJ1SWYrbzV2VVpxWXBmdktucjh2dDNZU0xZTS84SnVXZVcvSlA1ZTU5SHpCMG1ZTTNOVHI0SzZhT0M5YjJSM2lxS0xzeUhVRFdQbEV3eWNnZDY3Ry9ueDM5TXorUjhqVUJTVHBXdEMyMlppSHdBM29iZWJqV1pZRmg5cXlJMzdORmplWXluOWZRakxSWmlkWE16T2laVTc4Vjc0T2QxYStZbEdTVlFlTFBRL2tuTUR5c2JCOWVPT1NqZXd2djdEOG43eEtySjB5ZFlxdXdaZnIvN0pPeEZNbzBnclZteS9ST1B3N01lSXF5VEEwZ2hGMk5lZmk0TzZHT1lzOXIrVVhiaUkvVXNiaExkM0pMZHZ2dW85aHVaS2NhMXFPZUg3NDErZ3F2V25YVUhFUmM3djJNOWNpejIzYzNkNDhwRnZEWmMyR1VQRE42NVEyM3BIUEEzQ01ES3FJQ2V1N2FiVVJLekRyc2pSQTJDSDJiK2Z6dldxbDkyN2lmdWdiS2JjczhlNzdpWDhSbFVlMlQ5dGw1bmJMcC9TQy84RFNSK3Ridi9MeEd6N1JNTjlkbDF0Smg5L0VHN0xlZExHN0RESmdXWVE5bXhtUlkvT2tJY2ZuaDhnaW1BUHVyUUpjWFo2VDJyZ25nS3dMYTcwOFlWU0lic24zbFg5WGZpcDhFNnR1U2dsK1J3Yko2eEhMbm1QOUFkdTNsKy9rbXNadDFPLzh1UW51WVp2Qk5IdklRb3N5Qml2eFZzNXlDUlVzKzY3SU84d0JHakswTnN5aERoaHNoSjQ1TXY3S09XYjlVUnBhenRHU1cwK0lpdUR3VXo4VlR4NUwyM2J6MEVSNjVhd05lR1pZdTUyL2RTelkrMEN4MHliODQxK29odWZKZDRyYndIUHJBMjcwSFQyTmJaTFdLcHV3aVJtdWVHd2hFNlNOZExYVnVWT3VMdnpyOXBqM051V2hhMFM1eGo2MXZYTmloSkJ2dTdvaXlyZ3B1OHJMbW82TjVVRUtqWHNhOFF4V1J0bXV1UDJoM3dPWkhYWDhjS2o1SlNmdkZucjNOdW1uOHVmcGlWcy9zamhyWHMwRi9FRVA5L3YzMDllZWk0Mm4vOTgzOS85Y0x3LzJmdlQ1dFRSN0sxWWZpdjNMRS92bDJuU3hMV0xsTVI3d2NMSXlFWnNCR2c2WWtuN3REQVJvSVVVSllZeEluKzcwL2t5dFRFb01GMmRWV2ZzNk9qb3IwQlRhbk1sV3U0MW5WdE53TG8zY08vWFgvaHJ0OFc3KzVpRTMvN25mK0ZmREIxL1lXM1I0dHZ2MzlqL2cvL2YvNS8rSC9mZnZrVzJxZm43WEVUQjVDRDdERGh0MSsrN2JaUnZIeGZSSEpvTC9HbjN0WmRMOTcvR1d4L1JZSHpicjhudjZhLytKMTkvQzhiN1lMTjR0c3YzOTRYdTIwVXhOdjM1TnZ2MytEZjBYYi83cEtiUkVFWXhQQlh1QWpKVHpncCtQWXYvTE0vOW91SWZPZnU5dmdMdUl2c2R5ejNPQXErL1F0K0dzV0JlMzFiNUhQNmY3OHovMlFmLzhuQ0RjU0xUUnhzTi9CazNyZGZ2a1hGUWVoa2d4QXQzUGRGUENaNTJMTzkrQytIanVhL2Z2bG0vL2dSYklJNCtmYjdmK04vN1FKOG45NjdIV3ltQzNlNzhhSnZ2ek8vZkZ0c2JBY3R2RysveCsvN3hTL2ZGcWY0M1g1NlgwYmZmdjkvL2wvNnovN21RUDZGdHZoejhrTlN5cDZTeW0zNjRmdGlod0xYanI3OXp0YVBZb2RoUm5mR2tTK1A0L2NIT295MFVQeTAyV3hqRzQ5UFJCNHVpcmZ2TUxULy9jMUZkaFRSQWNFREZKenhYeXg1WS9IN1Bvb1gzdHY3OWhRczRCRmhaTWpzODdhaEhXeklZYlJqV1g0ai85elpVWFRjdm52RDRNZUNUamdZL0NnS3RwdUxENFBsUnI3NExFYlJGRjRVL3VlL2Z2bEdYaEs5MnlBczNHMytsdkh2WER1MjBYYUpmK2pzQXhUanV5TURuWTBzZmkzN25XZkhDM2tUTDk0UE5rcVBMV2g5a2l2aFIzK1hvMmkvZUNkWFc0UjJnTkpIUVQ5NmVMRmxGMWk4SCtCM2ZoenZvdDkvL2RWMnc4Vi9IUmp1bi9ZdStDZGF4TkZpNDc0bnUvaWYyL2ZscjE3d3ZuQmgvYVJIOXA3Uys5aUdPenNtVi9FV0o3THN3MkRUenkvdWJqY2JPRHdmcE1LSDlDSGQ5NFVkTDNycWN6WURzNW43dzBiUjRwZHZBVjFkUzkrRnRlVXRUb0czdy8vMys0SDc1d05QVjFiTjB1YS8zNXVVYkhsU2RqZzZLUy9mN3NVUytyR0lYUi9QdUFSTzliN3c4TksyaXdmOThtMnpwYitBOS9tZXZrUi9HOFZQS0xDajlGWGp0NkZ1OXpGTWRmdHlHVnlPeU01K1gyeGlkZkVqbmVycEVIMmpmNzd0RVNLM1FjOVA1LzNOczErc0xIY2JPc0dtY0xYTHExK09TMUNZZW5tbk1yN1U1WkhJZGhZSXJ2b3ZQRFRlWXJwQU1CZklqV3kyZEdiVGUvdm1MWkNkcEJPNVlCRHhWYmU3eFNieWd4OXhkdmEwWlFVZUVxRngxdlNaL2NMZUJWT1l4ZjJOdDlzR20vaDZ6ald3bHJreDVPcm5IY3QzdmplMGh1bXU4cTlmdnFYZ1RUcXo3RGl6eE9IQ0MyeDRRdGRkUk5GbzYrRUJVUmUycDc4SDhlSjE0K0tONy9LVmxrNlJtazZHMk01b3QzRHBLOWx0dlNzVGpQY0RjZnQrdE44TDg0OXV0bjhnZkNlcEVVMG54WDkvV3kvdzg2U2Y0MldRdjdjbzNWbndqZVVyWXZjZWJOK0RPT21WNzN6M0hoeXdlWGhLTi9CbEVNWHZTWEdKcFNBakdKUmRnSWZpZFlPUzdHWXpZNXVQUkRZMTdwbWN5dmUveVkrR3JUbTdnYlpUUTJvM0wzNzV0bzhXL1ZNUXhiQzg0RmIvbFc1TW1mM3RvV0N4U1pjOWZLSnVFUjFOZSs4Rmk0MTc4YStuaUJ5VGp4amV2Q0x4ZlJ2U1FVT0J1aUJid2Z3OXlENWJiR0xabys5bGl4WTlmRlM2M1cxM3FXVkx0M2JYM2U2eis5cEhpM2M4aklWakRzSGl1SGpQNy9XNGNOTGJnZ21TbGFCdkdaYXZXNitjMUhxeHhsdUVEUTlaTXZpQzRJM2dJOS8zYUZIOGJPR3AyMjM2UVBuY3g5NUJDT1YwQ0pIa3RVdTFwZVRWZGlrRDg4L1Q5MkhTL2NQbHV2dWhNVjdaa2hhYlUvN2dodTdCR2lpK3RabkVvMmYza0IyWHlCSFJTQVBHbXVBVk5OWklpa0VPUVB3MU1IVjFUYlRIZU44UmhRUkNxbzI2czR4UjhCb0lvUW5nTC9KYmQwRFE2Z1JzTFgrWEJ4RXROeW1VRXhNK0MwQUhDLy9kVTg3UXdoKzZ3UkFmTDRrTXNKOEU4TjNpUll6OW9iRVRodHIyT0p3aFQrZjY4V0xkai9YVlUvdzY1WCs4QnQybm9jYjg4VEo3WE1zYkpxTGhaRUM0OXJTSnA1K2lOSTFBNzZkNGJaOTBRc2dSdmo4Q3VMNS9meitNL1B6UWxiUGFMaGVKUW5TRzhQaHZVczBiT044UnVKc05aUS9mb1ljdEZieis5VFY0UE9qc3crRXRHVC9KSXZNK1BEL3UzcEpKOEdONnpNWXFCVEsvQnNKdnhYZmpkbFNnbEpDREkramFlUUNPZm9EdmpNQUhsaWIzL0lqbmdHT3NIbGVUbnVDOUpPdGZsWjdTSGFiOHFRUkU0bnU5Nm5kaDZUenI0TS9GS0tEWHkwSG1pTTNQVitxRXFSaS8vUGx5OVg0dFRSazFPaTYwREhWbHd4ejBlUmovblB1dWVPeUJsSlVud1REbmpHMHpqN1BudXZqTmJ5VStPeEFxYjNMZjVQcE8ySjFRemFtdm1vZnArMHdzQ2tiSHo1RHh3TjZkbjBxQllTcE4xK1p6RzBMNXZuVndONTd2aHBPck9XaUczWU1qYWI0VEZPZFVrUnZ6NnQ0RGgrdEdsaTd1UzJ0VTZwNjl2aGpadW5oT3g3ZDBIZExKQjNPUjhpTmUvU2F6Vlp2Q2ZBejVneVZwTTlJVkMxMHpsL2VUejQvNmVYRjcvUld2ZHluV2V6bnVJV1dYd21zb1JJeWxzemQrMHlVbG41N1NMY3gzM3dxdG5VUDRTKzgrUStIM1J6ZEVCK0E3blk4ajB4aWZaNlRCb2NuYU9qcWNLcFRaNHY3a2NRdTFCMitnK0xTVDg4dHNjekhsVjE2enQ4WmJMcXdseGJja2RRZnAybENNNXBkN21VU2FYWW8yNWY1K1I3N1BBZXFOMWdTZFR6bDMvZlU4UVh0UDBqWjRieGhDQnh2YTJ6cEw3UFN6MEIyV09MS1ZhN3FacS9NcEI0YzdJVk4vdUxKWHBpSHNDQXhIUzFTZFh4TU9hN1hWT1VxY3ZoVnovdUsrMFdLZ0p1YWNkTHA5eEM3Y25HK2xjMnQ3TC9qUW5NdlhYWUhCTDJVQ0xLNWRWMXIvYjU5L2F6Y1VkdzRhSXlqOURLN2ZrNjN6aktWN3lBMWd6R05iNTNlT29jWDRXcU1ldHBlc3Y1QlE3T2tNL3YzRGVEVTVqZ2FYOTN2Vi9kSnN6eUwzV05BS0tEVU8zTjlyd0k2TGF3dUVyN3Q3VXovaGZmMUlPbFJ2elBQQ3ZudmxFMGpkVzdhdjR0Mm9DY0FLZEJWOGladlhhN0xmVlBxcXZEUHFNYnc1WmNQSmxKV0dxNTMza25UaE0yTWFyVytzS2RDQkFwNzlzaytXM3ZPOTJLSmtxMXJPL1dZK0dyMC8yOWloajR6QkVESHZPaE9QVlZhZEdQcUZIMTIwbGR6SmR6dGpzTFdOL0M1UzNpcjkrNmZ0ekd4bnNSbWliTlBxNWxMTnVyUkNNWEs1ZWRIbUhxL1c3ckg4ekZuWFhidDk3K2hJYUdVYUxXM2VwVzByZDk2MWlwMGhWc1p4c3Nac3M3K25yUGVDY0V4TjR1bUx1TGtRVDF3MmE3V3dVWGx6U2NYY3VyUnIydG1hYXcrMk1XYmcrN1orU3FqNVZyKzdkd2JyTnJhL0NLK3JpQzB1bis5UDhWdEw1MVoxbnZ0MEhKSHoycWM2T2NXWXBWajIvdCs5eGpZRktGUFNKTTZpdnBYaE0yNG9FcGFOVCszQjEzNEJQYmZvYk14UHg4VlZzVDVodnZuTDMzL0t2Tk0yMytXWVUvWTc4VXQ4WjZpbk5vNi90SEhiVnhTUnY1UDFyemR0M2thTlhMWk5MaXJOTXhZWWR0cmxBOWMvUk9KakdFWjBHajZQdXk5aXREYzBjcCtMY3o4YWRaamQ0anp1S29QVFFqOC94YTk2UDdiVy9WaEZ6Qi8wZWZ5aGJnbkR1Zm1kK0dXWHowUzEyOWVublJWcWpGM3BtOXpPV2NKMU5lWmQ1L3pZWlpuZFM2QStHaWkveC9HQVhWLzdSRXF1SDlyL3QxLzdiTkUyanBtRVFzdFFkNDQrYnoydnlKeUtIVnRpejhaMC9VZjJEalQydDlIMHlQelFKM2k4SytNL1MxSVB6bHJ4VFM1bTNjSG9MNDhGd1Y1MnhrQkx2SmcybitNdXpTYzJ6eVdseDQyM2xxNnlqalJ2NFFjb3lDTkVHZ2NuYUpGYjFjVUhWZXAybkUzTis3NzJWYmFXUG42ZmYrUmUwMk1sOE5IM04rekd6dG1veU9LMGhPd0Q3TTRKczFqMk5LVDNuY2ZQL2VOWDdVMUVteGV0cGtSenFNWDRDd2UzbzRKTmEzQnMxZnpQR216LzhqeDlxTEMyZm1KdTdTOVZlWUZTN0ZVUjAyYjc4V1ZjV056M3J6VjY2c2JoNCtOUm5EdUd0bk5ENGxmcFNjcndjYVMxQzhXN2RiMGJkaVJ3NnRkK2ZUM2tVb2RwVUZMQXVCei9WQjlhd1d2STNWaisxYm5GcUd6SEM3a3BvenErWk55TmRxYnI5YS8wZXhMS1hIbHBxeS8yaDh5WHZQeE5NYjY0OGY2YjVGMCs4bHpGK0lrb0FrRitVWXdDMGxLNERJeWI4N0ZKcnVZSmNuNmVOTjVXK2NzMzV1MlMwTzZycVorQm5BM3g5L1ZFNlpqWXI0QTVvdTJ0c0p1WTNCelBrZWoyOWNkYkUrajZtOGQyeFZvcFpUUTlrK3RkRXBEQnNVVllkbUFZN0wzbmViY005SVgxcFBJNnR6bU5keVR0L01FWXRwakx1VE9PTVZvWWVPMS9RWHgwcmJYWEtwZm1EUlJvMDdSRVFxYnd3VDF0YlJuTC84eWNmZ2pFTTN0VngzSFdzWTJQYzNCQ250UlJOemZYN00xNWMvbWJZcHg2dzQ3VWpPRW5jOFRFSHpwNU9rb3NIZDY5a3o0N3hOQTZxV2VTUGE3NW5wZzlkOVdlR0tKMXBSM0xybHQzbmxTcnIxbE90Y0grdW5JNGZrLzBzRUVuTTdHTVNRcy84V1B4Y3RwMk5tR1ZmcXU2UjZyald4MUR4cmJPanl5ZDMzalNFbnpzaitiVUsvRVJITm80YTdULzYvRW40eFY4LytVNXlIRms2OXJlNjlmTTNmSjg2bGk2OHV4SUNKaE9tOXNYWXBjbTNHa0hiWkZmL1N5YjY3YTRyeDh2OGd5RVdiMzVXdkJDaER5T1VqUzBPYzRZRTBKTVhYdDJKSEhudEluSm9RMXlISms2aWx1OFc5L1QxUjFoZ20reDFybVRiK3ZzV2Qwb0IyZmFFbXNXaWl1OFJ0MkVaUnd1Umc3SjQrNnNYdW5mck10cGVGNkZUcUo0TjY2L200ZmFHdnVuWmtmVjNIRGRabDZ5RnA3TDRSaE5qUEhkZVYyTUg2dHNSczQ0L1orWmEyOWEzN3lZTjR3ekdMZmZXd3JxZGEzdThkOVJ2NitxcVlSallxdER0UHJiMUZWMGNlZjBXbU51RjRBYlpRVEhXRDh0aldsMGdVL044b0tBRFdwWlY2Y1kxZTFobU56R1lsaUcwaEJIbXQxSFpLMUpMcTdsbkNiVUxldU1WUGorTlN2ZmUxRng5VCswbGxaU2RQMWNQRGk4NVc5VEV0N3JXRmZ4L3gyWXd4cTg2OW1UUU9YaDVQejFPYUVNKzlEQ3pnSlpkWXNjTDdibEhhZWpyRXRZNGI4ZmJtZmZici9KOHhvZnh1QlVybk5heS9ucjU4Z0svTDQ1V1ZQTjN6djBnNnc5L1lRK2lnMTN3bTZtd2xCWXIzL3RlZ0gvUW0zcm02d3QvZVF2V3ZlalJDZm9ReUcxeVQveTJ1U2tabzhveVZuK2grYVFUcjRaYXRGZlk2TXpFdmEvZk93eWdZbzIreXNJRURTdjMxR2krYnA4Mi8yNjBjZHkrblhQWHNhSHRjR0UvYzF3bUxmcmJPT1ZaWXpQTTcyN3RsckVxNEE5RTczRU5sUTA0eUJHeHM4eHRYUnhyWUZRZ2pZMmRaNlhFZnVKdmNlTEhFN3hiL2p5K1J3QzFUVG1CV2cyZnZuMkl5QXRoUmxKcjdjNC9icXpsNHZvbjM1OFFjMTdlQW1Fdm1Vc0kwb3NMd05aZWsvQVB1SGFNaFJDazJtTWtUd280c1llbGxOanNzeDhQV08wdEhSeFpmZUVneFBPbHg3bkgxeU9VZ2dDY2JCNmxpVzBsM3Y4MXBQWWFCZzgvVEhzc04zZUV1aE4xcFp1N2ZCeCtEMlpCbFZDbWgxOVMrcXV5UE1LY056YmN2dG9EOVRZQWVVOGZ2TTJWWkFUeVAvb3JVNUFzU05MVUw4NVc4YWtLMjgweGdxWUIzbjE4UEltc2NpVCtwUmVpU0g1bHc3UXpnU1VBQi9IK0YxNTQrMnNnYnA5MDFVRUZLUlR0bVByS21QMzRCcVJyZlB2OGtCQnpqTVQyUHI0NEFUeTBoNG95Rm94QWFYM2llQjZBMngzVHVodEUvOUdDYVVmaHgzNjJYTDc2SFpVM3BIbS8raXRka1F4YUFBVVNaSFRrV1BhbjRsZUF5R3lkVy9yOVlTMWFTanYrUDJhWVhlOW1BcS95UkxyTDNyMDNwNjN5OUZLU1N5ZGdjL2QwTnM1cSsxeU5OTTR1eWY0bnFFZTVHZjYvVUFBbStpRTduZjUrV2s1TWhUa3pLS2xGWGIzSGo0UC92ZjA4VFJjelpkdUI1Mnh2ejgwdE4yd0o1eE5uVDhEUVhxSXd0ZEVPT0Q0endwUEJ5OWhPMjRvSGw4RHdYYzJxR05MV21KTmhXNHZYSjd3YzhHNWV5eXNmOEErckRSNnJ5Zjh6bU5iMG5ZVzV6UGtPNW5GejJuci9ORXpKcEVzS2F3M1VBOE8zanNrNWJBZzV5SDNMeWtITndUaSs4RHBMSCtUQitUZDRmT01ucC9RYXlMRXBxRnNiUDBCUCt0K1JLNjdIUFdlVG02b3hhK0pjSVQ5U3VjM3I4SFRNYjh2ZWw0OGhvYndJQS9HQjBkQ2E3bnZKYWFCNXBiaE02K0pFR0FmMmpMazJBM0Z0VzFvNTlmZ2lYVUh5OTlreVRxQVNxT0U5bmdzYkdPeS9ESFpCWjZoTWc3M3NGemt4K0w3d3RmRHZ1WEdEYnNzMEVyMVJvbTEwZ0xyR1o4TFg3dWJ2QVpQS3l1MDhMaXZQRU01T3gxc0M0UURZQjBOR1ovZmdmemVqQWxNL1lUd3ZEYndQTW5mZCt4SVdnanZ1UGZRR2RQM2JvYmRoTkFkblpBRkZFenFjZEVUemc1MzJsbTlwNVgxUERyajkvSFc2NTY5QVlxc0dhd2wzOVlmOEhyWWptYjhiNHVFeU9xKzlicmIwZXpocGFTZWRybStRMjF2RVRMNHh5SEIvZjBESHdkcmUxTlVQdHVTODBoYWFPczhLdUhLcUEzSjFOSUtkb24wSTRpSjE1T1hMcmJabThsU1J1T2R4VDBBemFrblBTN2xRRWg3YkF1RTdPWnl1RVo3THhRam05Q1FQN285WVdjOU05Q25ZZXNQc1dVb0NWQkpFZHJVcmh3U2FYZDV4U3ZPaGxDQkVWb3RYbk01TFFGYm80SEUvZEhEenpRVkRtNGdGSjdqNFhIWWVmcEhhYnhXSjlKakMvYktQK0RyUTR6YWs1Y21sVzkrbXlvdzVuUDh1YWhOWjNCdStSOTQzM2lUaUorRzU2Qzd5dTQ5SUhib3puM05qZ2NpYjMrazUwQjdkNkF4c29UV2IxTWxjamdQQkVCUzI1bWVVeDRRa1pUMGZyUXNOdzBLTkFIUUFLWVlGRWxrUFltcW1Fb2FBelk0LzMyUWZtOGF3czZUeEFqYmlyZXBzbmM0SHNtQmNIWWxMWElra3VkNW15cTBYaUpUWHhFVTJrSVFzMkx4dm1YdEZyMm5ZTWpoY3k3eCtsbVordkVnQjZCWWM1cExJbVBqNTliSmN6cDR6NTh4Z1VYcm8wRGpTakNCWFRsNGVKLzBIdDdsUUdCc1E0WDFwZXRkMWcwRW1sK0Q5UVVxa2NPZXNIYzZrK1dDZkUvaTEvS2NodjA4blc4NG5wSjd4Ym5EZGsxRFl4ek9PcGdkN1Z5Y0YyL0w3VkorUHFYS3JxSFRrYnZGV0Y1ZThaTnNYajFYdnMvQy9NdmZxU3VKWjdmakhkeHdFc2dEOE5ITDV3K0VBdDZEN0NtRVh1eUVQRmdMWTliZEtIZ1BqY3Zub3UrbTNYTm10dExXOFo0OFpzMlEzWGs5TnB1TDRCUGcrKzVvZ2FNanZBWm50dTd0c2MxOTYzWFQ0Ly9SV3gwUElFaUY3ZGJnNlI4cXRuZXczNktEWjhqTHdyMytLdmZGczUwSXZrT3BBSjFBT0ZoQVRWcXlGMkJEM0ZBRFlUVGJtT3psUGdyaGZGUEJkME1xc0NOQlA4S1NDcE5FOGtCaG5lRHAwZVR3WE9PL20vcDhDZk1meG5XTXZCNWJlQytDT0p1THlxejNGQTkxRmErZmxmZDhQSkJqSC9EekhkK0lYZTNZaHJxVmUzelAxTWZ2TTd6ZkpIZzluNDV2cTVNdlMzNWk2V1pYem4yUTRLMWdDMDJkUCtCN2RRT2hZeHJyeHlIWC93ZWN1enhuSDExdW5OaUd3THd0ZDJ1SEc3T09ydTI5SGc5MnltV2pvekhsOFJvUWdmNi9mOXE1SFJVNW9aYTg5THl6cHl1eGJVdzJ3OTdUZHBHa2xINlQ1WS9wZXZrMmV5RHgvQUNFUnBEWDQrbjc1WWtZMS9TcGUvODdIdnZ6OFV0dnZSd21qMHRYOHNIdnREbU5OOE91NzRLL0thN3hYSlVIaE9JT3J3VzhOd0J0ODBaa0xVUGg1eHloK1hNNjhsYmhVbC9EM1ExRGRlZHlOSmY2ekN3SnBmblRZWmdRMFNVaWNpYmd0Zkh1SnRqblBmSDRuWnZjL09YSGRQMkMvUXFWeUJ5TWJPalo0NUViTERldUpHNHNZN3gxT200NkprZWdlWVRmNU9PQzR6Q1hBLzlyTGZmTVVKWk9oelR2TXNUclRPcjZWbSs1ZTVsc0g0ZWQ4Y29OMGRGN0pudHZrY0k3MzI5WlBGOHlBUStpYXFraUM4ZEUwNmZVcHUrSmI1MzlQc2NxVFNGZTk4RmZIZ2c0Ym1ma25wS3RPWG1nSHVTZXZMVHhITmExVE54TkhpaStFM3BJN3ZIUEJjd0IwSERpOWZnbTlUUC9HZC83RU9YNzJaeERHeWNBaWxFeXo4bmVTdUk3NG0vNGI2dmp3WDNtUzgvMjBUR3dKQTF5cjhQUVp4ellCNGdTYk9sY2VYeVNLWlRTKy9TSnNpbTdjMEl4cWh5VEcvYndiZkJFYkYxNE9sZ2MyZzkxTFhIRGJvTHRyc09kOEY3b096ZzI3OG4vMElnZzFBcndia0RqN2lVT3gyOWtxWnRRUVVlMEdBaXc3dzV2ak04YnlhVXNIUjJvYVdGUGNEcGovRXcrVWRWK29EYURuK0RQTlUwWjRYdkVjWTNjZTNxa2V3dXNnYmNwcWNNYTNCaEVHOThRU0NxUWV4dW9XOVBJOXNPRHgySC9TMHNjSGUxTi9iaDBPZi9nZFVhUFE0NzRMTlQyNzV5TndIclU5d0liaWJya2ZIUlB2YnptVFQ5a0RkODE4a01jemdyeHMrTTl6UXE3Szg4WTBYMHppejNnWHRLOVpxaVRkNFI5Z29VaDRPdW1kaTU0VzBNc3VYTTJHcnEzRDMxMmZocWRNV3R5WStSMlJzM1dLMTJuMkw0UXZ3Mzh6T01iVXBBMzBCSW5BRVY0M3VuZ09aclBZVEozUG42LzBGOFVkamxUUDdhMUs5aFdNTGJPczBTdC9pa0ErMEhxOEV0NTlSams5b1VvVWc5UmlvZWgrOThhTVJBano3YmdZNzhOTkJKZlpQYUl4T1NPdEFiL2V4aWtmdkM2NUkrLzlicXMwM1Q5MFBWQlk5Zk1SN0VsdExZa2JWK1l2NGxsOUsvbTdjVFFHRnRVa0R0SC9lSjZhM0ErM3gwSWlkTUJuUFRTQTlFdmlFK083a0E1ZU9FOHVQU3JidmhQK1pqUGpnZHpvekdlMU4yL0xiZVBRdzZlOXg4d1p5NzlDb24wTElLb0tzY1NNZGlwL0k4SkI1VDdVVzZqUDdFM2NkMmdtVTJtdGhqV09heFA0cjg4ZzIvTUVNRkVCSUtIRnNoZThQbThCelhwVTFiYmVNMTlOZkp1OE45VE1rZW9Id2J6aXN6QlV2eUpuK05hUmZ3NkRnYjczdlM1OEhoQ3ZEREkvTGQ4SFJOYkxib2JaZXdTVVRkeWJ5M2VsOG85Z2w4THNVbGh2L3JvK3hzbTIyVkc3YjBaTFUzZGdqekZLSGhneGlCQVBEN2tkcG40ekM0MzN4UHFhbEFPRDIzZFk3R2ZMVXM4d3ZzL1BsNlZ0QWVsTTFxNm5IWk96KzNnZlZMcTQ4L3djV3Rac256Qy9mT3dmQW02S1lWeUljZW83ZkcrWXRYYnpWZW5vMjZoUm9IM2Nnbi81eU0zbk9kai94ZU03MFZlQks1VFBZK3VudmZldWJDUGZmQ01TYVc5OW5RZTc3L3IyMnIxeFhGV0Q5NUErT0dGV21MckZ2OUY5OWl4ZElYSWNLQXVaeG5LenRxc1AzaS9aYUZlOTkzTHhXaHpWZHF6dmRqRTcvdnduOEgyLzdyMnpuWUNGTVRCbGNqZFRhRUNTVHphWmVHZmUrSTRyTnRSRDQ2V2QzeXA1SWwzZHdqa3k4aUpWTmlwTE9VYVc1eTJwOFR0Z2FlakNESjljTzJpbUlKNUhLN2s4M0QxVkNTbVg1bUc0SnNoaW13RHFuY2w2ZDBMcWZNWHFIREJQUWliVERDbDR2Y1pHWDErMzc0bmFSdW5vK3hTNFE4UU9CamtBajYwS3BJSm54WHVqNmZmZ1ZESE5CTm5FbyttcnV3Y0NUR0xPUWpqMFd5UkVIbUc0anZQMjZWWitJMnRaNklJWjd6aVBmM2t1NnZ5YnhaUVpTR2VSbEY4RFNMTDNOcGx3aVVYMVVmb0NNU2VxVFBRNGx5ZTlpbVdwZDNaNGZBdUJkbHJFUGZ4QmlDRmpYZDE1SVFpUkpacHRTZ2wzcC9EN3E3dFFUd21yeUNCVi9vYUNHblZLaFA5c2pmamc0TUUzNU9XMytVZVQ0V0RSbnMzMUh4cnNMNCsvOFhueEd2WUxqUGtZMDd1RDZ5VGtGbDczaTZIc0hPcExJaUdnTGpOS2JKMDlkbVd4TVFUczdsM2RiMHBFZXVKY05TZFY0UWhHL1ZkSHRBSzNySDJtbmpGci9FNUpwenZ1eHMxRTFMSXpwa0tKWWpDemdsNVpEMTlmT3hNcnJ0M08xcU1yM0YxL2o1ZWo1QXhTZHpqMVRXeUR0RUxzWTZDUER3VnJLS01uYW1ZZ3R3VERxNms3U2Vhb0dpcjhjemtmT1RvL1pLSW15VnBaN09qN055QlN0ZjVNYjZvUUpiV0VPekdoTWcvbFlobXdLT1J1aUhlWFVHR09JVHNYdUlOMWtVSjVMMHNRdFJYWUc0UlNxSndNbFFNZU1iVTBaNWtTK2FRNFNEcm5ralJrblcrM2wvY1k1OElTYUc5bFFpKzNDL0owQzR0cVl1dkJWbFhVN2RDUUp3UVVUK29aSnNHZUFIRlRvZ1NvaVFmejZkVTZLSW9TSEpWL2E0ZlUvSWZ2SmYwUEVHNkkycXA0Q0NYemtjY2tXVnNySGljQityV05rWkxOOVNPa0dIRVkwWUVTSllPWnhMcGFZcXNHUzV2ZEkwUkZpemtia1lrdXRaUGE3SW40TStnV3J0eU9HOXZHenRrOVlRem1UZmlHYndiY20ra3V0dVpMRWxsU1lGSW5VWVVFV2pUMytwV3c1SFdWRWdzSGFyUlMwL25FMHNmSHl5TzN5MndOejVJNWRRZmJuU2pDV09ub3lEc3NWdmg0M2RaQWtUbCtUVjR4RkUyVXhDK3hGRjc3T0U5Y2JBK1VFR2FIWTVVbkk1eUhuSXE4a0l0R25iR095dGhmVGNjYjIxRFJXWkhaZDF3ZmdDdGZKMk1CVVRvSEg4ZWh1eGFMa2lDdTFlZHV2ZnNRZnJjWlArK21nT1NpdEtzS1JWd2VSeE9ib3hiSDQ0bmt1dlQ3QnJwZUpmbUFmVkM4VHVhcXRwNFhoUlpTdWROaHJyQzM4SDNSSkQxMWh4TjJmMWNxSkt1OGZzT3NZZE41Y1pETit6RzlIcklDZFdqdzZHOTE2T1M4N1JqUXg3UXpQeGdSSkVBMnBuWWo4ZWIxOHlpR0VsQm1jaVRQcm41MjZuK2dIOGZXL3JwMlRURzZPWjg3N01ISEQxQUY4QjV1NlFzdTkrSFNYZGpZeTgyOWJXNDhjSFJXWmF3YVhhcGJVSTRHajY0bTlIQmtqVE8wbzhIbDBPYm9TNG1KdWZ2UEVsYmVRTXRzYVpkMzVYV01jeTNrTElUYkVaN1I1OFFaSUl4aWtHMGFEQzZtdHZwZnBraW5TNXMyNFZQZC92WTlKMWVISnZ1UDAzbVhzbk96Nmx2UVRLSHhGYWFWS3Jjb3VmRm4xa0JWRUx1MkZIeVh3a3hkTjdlV3R1K0pYV1BNR2FyVzkvZnZGOGhPeVlBMlh1b3RIaWN2M09vRUZXNjN3SVNBKzlGM0FQWVJqdnpINGhmZkxNemxmZ1VKRE1aaWdoSGRaWXhJdFU0cWR0eGdvZmI5emtvb2RtKzN6MTNLaUlWZWpNYisyV3pPODlOeG1kdEdUUjdUOFpvT2RNUmptejNGb3ZQTVU0enZGc0xxdGRRV2NvbHZBZWVqOWVxMDRHSWhuRVNJYkJ1MlpuaUhxY3JZRTl1cnFmc0dheURHN0srOTd4ZHdocWRzc0RpY3ZlWmErZjZsVDFOa1V1MzVzeGQvKzMxemoxZjdjdDloWFZDOVpiUENiYVcrRGY1WjU3ays3bHRvOUwyaVhERTgrbmVPRFY1WHRJRnhkeVpLOWZ2ZmtLNnBxYVdNV2Fkd2FSd3J3cHlPMXJrOVdCZHduMDZrbmoyZXFRcWF4bmc5eHhraVhSMzNaK2JwRUtBOXh3Y1Y3ajBYRzZvUlpZdW5xM3BaK2MreVdxOVZzNnRxL1V1dWh2bDRKSzFqaHhEWUJaVFlXZmw5MGIyRld5YjlQSEswclgxdlQyajNWeWtRb1dHaHYyZDcxWG51NXBmWW5aY2NUNkJqNVA2Y2RaVUtJdTlZLzhGT3ZhRWc3dXNYcU1YOGZMQnhuNVhqd1hFRmZiQnNLMUtoZW0rWUUzbWxmM25lN2FLeWQvRFUvVjZ1TDFmRmRjREMramo1bXVaekdsVFZ5SnJDbk9FY1RkNG5GR1laZ3ROc0kzaU85NjNQSTdINjNwckcwL2dNNmZyQjhlckxqZmYxOWlsRE1WNisvNjcreFJaZTN1L3cvT2JNQnJjWHdPMzFuMStYcHJEd2ZIU0dhOFZEOCtad1FpcWJiTFUzVnRUd1lkOFMyZVNQNStVb1MrcTlwcmkzazR5NFgxeE1wMEswNHdKOGQ3NmI3VFhaOWVKVEdQTWFBUEZkelpqa3Y5QXdNeFV1Y1p1amN1UEh2TlN0VTRnZDREdG9LZ21wczZmS2ZKOERveGp1WDhEOXlNUDRCN1M4VG80SWMzTkJBTGpodUxlNWNqNDQ1ak1ncTVWR3FlbS9oTFlWM0h2ZENBVHZhOStGaHlMMFZndWk4T3d6MXZZeHdmYTNwSzB4QmtnOFBuTjhoelltanEvd1haTzdna0tlVjhpQTg5RVVMcnZUb2g5bFNPY3l3a0VGbndHaWs3d0pCUmJVNkZqUzlxZWpvRXc3NitYVm9pUUkwMldKdWRERmN6cXdYcnlvWm80VUdGZERtdHNFMVF4ZFpGNURZUTFpRDBUbHJYcTkzUW5oM1BIZjBKdVoreGIzSjgwWDNUdDdITGlodG9TWDVaODF0SEZQYllScGs3R29IQVBTeUk2UGZacERtS05mWFpiUDUxbFNReWNqcGJtRzBwenFHNE01WjR3SjVVb2lKc0R2S2FkSU52NzBqaXdabzdodU0xUEdRKyt5OCtqWkh3MkgycU9xWTVueTcvTjQ0SytCNGdldXVmOE9lK0ZveDJndWpvQXRBd1ZINzZJWmNuYTZmRjU3RFRGNjZUNGUrTGIzMWpuSFJQV280YmpUeDhxQWdQdFdMZUhrampUQXY4a0UrcWVIZ2xpdENEQU9neExZMFJpK2c3MmgzRE1lT0xsNTM0eXhMNXRlbThYT2NSc1gySGpCMlBLM3h0N09PL3I5SGpyK2ZCOFB1RHo0MzBCL1BaSjdUeWt5QnJzWDVJOXhaTWVML2NVWWdPeHo1bnRON2tBZlF0N3NYTTJFMjc4dEsxWm41UlZmclpkam1wK20vb2NHZU5yMWIzZzlXMk03OGVoYlhNM2x6NlVMcDRoRHVXNmU5aXpONURUT2JwaGQrT0dZb3pId05aSFM1dXF0V0JiREhNcVZHblZPY3Z2Wk9lQ1BYK1FJbXA0MmxuMXNIR1RiRThyN0hzTjVyRW9KQTZuc2lZSGVSL3NCNER3TDNUMUphVnJMR2x1WStub0lwOVg0d0ZaaE15T2l2Y09nc1REODF6bjE5aG1tanBQR0o4a1dDKzAybTd0TFAyMEhqN1ZqaUVSanVaOFJGR0paQytEWEppRzdXMUN4K0dNeDVDZ2VmcExxNlA1MlBaNmtvYnZDZTl6amZabWEwcnZmeXFjYmFuTHdyNFl6dkU3ZXpaMUZqbjlNZllYTTkrNXVVMG56MHR0TzhsTmgvT2xwYk5IYjdCdWFkUDd4OUZxVWpOZjJaMnpQaUVuOUVnblNNMWN6Ym9hVjl1bGdXSmhxTzM4b2JIelhzVDBiMkRPL1RGODNua3ZxUHlaTVYzL3FqUmNrN1d4Rjc0WDZsdTkxdG1RcTd4N1d1dko0K0dpRFIzU0xpUnNyelJBYmg2WEt1MTZrMFZ0YjNQOHdhdGRMd0t3eU5YZDIzRDZGSkJyeURWN0hMT1UxNlRqVUs0OXA2QTVZYngzT3Q3K0MvZHo4dHZXWXcyK0c2ay9sSHhVdEpmN1k5L1J0V2pDaVdlTGREZnNuRUFJSGU1eGJ4bSs3eGhDWkUzNWxjTXhoOXBjYm1rUEVCOW1rcmEzT2xBUFBZOW1abzEvbVNIMnY4dml3N2JFZnArd09SdjBCVE8wMGVOdnMwaERkMi8yOSs0dFdmOHhUTmEvdnZSOFp6Smw3ZXdZTFlwTC8wNTQ3eVZZLzZvei9WZ1A4K08vYk0wVWtJd1Y3ekdXcFpQdmR0UjUwU2ZWY0V3d3FUb204M2xmS3VabHVqZFYvU2IxYTZwK0EzT3hJajlMNGdXSmR2WFc1QndvQyt1ZDNOVXl0anRhWUJuSzNvTE9SUlp3QWtPZDlkMGVDeXlMOThheStqNkZoNkZlRXNXUGlRQTltNjdKMkRTZWJ1VTNZUS96ZEJhNW0xR0wzR0FoNzUzSHRudFBad1BMa0dGOUZqQVh0TnNKL0xnSVZHTkliY2YzN3M1RllXL3AyQ2Urcko4ZWw1YUVFa0J1UTkxWFhwcEc2dHRvTkhlRTQveTd1UlhvRkRBTjBoSG5QWStTbWh6TVJWMzhPZ2ZqUVFmV0Nibk5hd3JQNVhwME5uNkE0Q2RvZWhwakR4U1dJTlllU2pYdU8vZGNXVTh1L0k0b1lGYlhBaHJiY3B0Z1hMN2tYQlI3OFhYbk1raTNSZVUrMHpBZlVHQ1N1UmR6eHJRR2V6ZHZDZmMwdWJ1Kzk3bEMyaDI3MThRV0FUSmJCY2F3NW5uTi9CaFpncTZaeTNwY3ltYVYxaWZXWUw4QW5aMnRVMEJZV3pwZkdZdFJCczd2dGZhMjVuM1UyMXVoQ3UvenZXYmRWOHl2dGpuRkczVzF5andoeWN1NVJUd1Y4V2Z3ZnJlMmRSNjVuUkhKTmQ2M255dkkwM1BhK3Q1N2FKVTdhL0pPYW5ObGpjYVc0STQrVWVlQy9BeFpxM2hzNytlSHIrM3lwTHlIWkhHZTcwakhLM3hlbXR0eERLZ0hCZGEwT04vdXgwbG1xSVdBTWNsd0Vqd2E5c0JYelk2WEpkb0ovZGV2b2RLYWJteFB4QkpXRVBKRU9INnc5RWtrUytMYTZRZ00vVHVBWEZxUCt1dWhpckt1SER3blB6TVBDRjd3KzJkcUxQZ2NMbmUvMXR2d1BrZzlrN0FrZldadEpLQWthNHpSck1IZTF1VGVBT1hjVi9qbTcxVTdXN3JhVzB3SnZ0WE5PaEJSNG5ZbXk5SHM2VWhxUmhSbm1CeVhia2RiMlQzQmR3a2EyL2YwRXpQczVPb090UFArbms5RFdONHFhand0YS8yRVFlNmF4YnV5N2ppY2x2emtsM3Q3OS9XMW1iSWR2OTc3WTVycjU2K09yZHJyNzN4SG1SRFhyd0dwUzZZWTRsUVY4ZXB6dmFROGxzL05OS2R4M2k0WEhlYmxvOGowSkJXbC85K0RUK2NMMkxPL05VNTlmbEZEaDNpeG40MXhBZHVLcGltdVk0Wi9rODQxNmNTNm9SaFZQRC9GdUFQK2lIVWtNYm43MjZkL0Y1WmRRR2JDWC9ZVFhHRy9KemV4K0IvQ2Z4ZnkyUHhaUHo5dUp6MmVkR3JPbUlCaTJvTVhqY2x3OXRlNDhBdjcwUFFlU3ZVZ3dwU1Y1VjRNN0dld3gydU11TGk1Z2QwSC8vRHZnQXVmNS9pYmQwdlhqbTVTeUExc1JnWE1uYmFXQVVmNVFOa3RIdk8xTlNXNUJiSjNhZkV3RUJTdko2eWNEcW5wbWRRbksrNWpCSGV1K1NhM0pPdWsyQk9RUDJ1S1RWeXFsSDBxLzh3N1grTEZjd1o0Z3ExMU9rcTJuNEpxRXQ0bmkvdHlKZTVKOEYwSlZXRFRtdFpCQldIZXo4K1QxVnF1Y0dwOEFiUGRUMnR4T3pmQit5aGhrWEEybEFFNXlQR2JGR2RYaHdIT2F5QUU1NW9BdHF5RTRRWUd5ZGlFKzBwcmhDZHNEL0hjSVBZZzVIMG5yUXROajFBWHVuVmRxQ2tORkVRWSt3VFcyU2pJNUxvYkowVGZMWDJTMVh6K2pwamZvb3JBWGYvaFRneHdMMi9UdEs4QWVwc29aaU83UnBMVnNZcnpnT0RJOFRzU0ZYSE9Ua3B6bjg2YmRHNlVjT1ozTVBvenlzNmNZaFoyVHBqaUI2SG1sVGdjUStlRXRyY29NMVZXdTZTZDIybTNNWm16WkgvRDY4KzVmYzFud3VwTjZtZWVRV3lpMWJ2NVc4VUpTblc3bS9OOXBuY1RpOXo3NFRVUWNqWnF6dHQ1UGY3OWRUQUN2SjNKZFdQSDBQYlkvc0U4Mm1BL1YyR3hUK2NtM2JWbFdNanBkYysyN3NhbW9heHN3SHlOR2M5UTBKQVRqL2FVeGZPTkk3ajk3dDVOK05qcWpjRzJ1d2tMdmtIN1hvTjhiN2xoYTZweHRZUHgwZEkvZ0JWUGJiOEl4eE03UENoZ1VnRURDYlhnNHA1d1BmWU44S09Yc1g0TGZPQ0Z5aEpoNFNuZ2VCVjFNSXFnVjRGYndsNWpHWDdhMnhLbkNvZTM1MzBqUEYvR1d2a2FDSXQ3dGFmRitTa2FyOFJ1dWE0MCtXeU1GWnVHcjlCNGJUazYzNmxCUW8yWVBrZndkUHBZdkVheHFUMzIzZE1WYk9zUnR2MURIWG9yNCt4K09lMGErMWxkdDRxeFgxMTZoOGZXOHp1Tm5XN1oxdEEwdE1pN21TKy9qM0dTbjUvcTdiU1kxYUczdENhU3hkc3lkTGlUZkpYZHlYNjNkamd0eGZCaGUzMXdOeE44M040eTd1UWZNbXdteFBNcnoxQ0FyVjJXRkdTRnhKNTVnQThsK1FEUzQ4V3ZiUDBXbHE5QnZhS0lLV3Babjhvd1RIUU5VbDhiL0lCaFQrallFb29JQzBPS1phUU12RDBoN2ZDL3V4N20rWFBCM3VaMDVPVzhvL3FPZExxekovekU0djdFNHY3RTR2N0U0djdFNHY3RTR2N0U0djdFNHY3RTR2N0U0djdFNHY3RTR2N0U0djdFNHY3RTR2N0U0bjdFcjc3RXNwck1oN0dzbFZpRGUzT0xXWUp2ZVB6UHdTWDRkcndQL3FlREVXeTh5SFIwSHVhU3crZmhKZ2NGNFBQME5ua1MzdW9vQjg5NHdwdm4vZDhIS2FBMmZSa0NTSXRhWERjcEp1K0dSYUlCYWxUc2pBVFA5ejFSVTI0VDVKSHY3Z0VNMG1lNlRZcm5ZMmRoaDc5enVmRUJKbUFmWkluUHJpU3VDQmd2SjdxaVl4NERKWHRKbWdwaFp6R1pjTjNJMDlsQ1UvMTl3alY0cndiUWlLTmh5QjRzNlpvWUQyU2NQa09JSi9uWTRid214THY0L001bWNaL1FMN3cyN1BrOTAyUkkrL3N1QnVBck45VDhQTkduNFdlSzNaemdMcDJ6Z25Yak9ZcUJhbnBmM2tyMG5ZR3dOV2Y5RkZ4Q0NzRUYwTGpURVpDekZpZFR6VHpQcjBBSnR3dE5lSDVwODNWS2ZqV3lzUUdhajBuQy9JTEk1MmRSL21kUi9tZFIvbWRSL245clVaN1lTalJ6SlcxVktLWmdXMFprRFM3SU90TzkvV01GUUpEZlAzcDliTGZFa2RNWk55L0czMWtqeEVaY24xZVdUZ2dBWUFYeVVPcVhnWVFDb2ZmM0QxbWlWc0xIOXRPR0dFSThtQldGY2dKVEFKU0JiQllFd252TDhKQWJQQ3kxbk5pVWRSTUs3cnhiQUNrbXZlYVJQUEMydGo3ZXBsVHhGZ0d0UlF1UUtFaUxRcWVEMnhudEs0cjFoWVNTekk2T0h3ZVNXNUlXV2FUSU5uRzQwODdzck84WGEybFIralZJQ1ZYbkw1OVB1R2Jrck5nWE9UZ1NXaTJtZ3U4T2hJZzBheFFMYkttZlN4b1Q2TDBUNEVnZ3hMYnVKY1NPd0ZqNklEVU1qWG93VnlCb3NhWVBTdzBIMEQxaFNnby9EeEVsZ0lvc1hlVFN2Ym1DL0l3RVNBUFNIT2xLSngvZkR5Uk1COWlmRk1DT09xRzR5UkxBT25QdlhWWW1wSWJUbW5IdU1jdDVxQUVoN2llYUU5YUY4VStjRHBDZFZnV3ZWNzZQV3BoRGJ0Z0ZlMG44SGYvZ1NDQ2h0RjlNQzljSlN1OHJKOCs3M3hUVmNUcGFaR1gzT2w4U1AvVzQ5TUFPSDVlMlFValVvQmdFaFYwS0NxaHBzcmdrb1M2L2F3LzdRQjNUUUZOTE41dVBCeWN5bHVINUMwMUJGcFhYU0FHaTJYY3BnR0ZBeVhicDl5QWpwNS91RWdZMkxkbzNhTWhzYkVldUUzSVhTYllwZnk4aHQvNTNFY3RWTldnMklaVnpkSEZ2NnQ3OWExemJ0TEdwODc3RmFZUWNPYlIyVmtkTE10KytZQ2ZvUGdOeWJhbjBjeXA5YTFjazFXemQyK1A0MUNKTlpvUUVsUlpWQ3VBek1tYytUYnBZYVA1aFFIYXVIWmxoLytyNHBhbXJhL0JuK3p6eUJ0N0JEZU4wajRFNHc1d0tJQTFsZFJRMFo4VlJUV0ljMjR5cHBhczdOOXNueFRYMU9hbDBHdnhkYlBpSjZHY0ZRRGNadjBVb1ZpZXRzNFJZSnNsOXZ6R3dJN0F0eVNxZjUrSThKMzNzanlmYUZPOTM3STZTY3lJVCt3aGkxbXcxbTgrUEJLd1VhdXVxT1VNQlMza3hOeEI2aXhLZ1ROMWFob0pTNElrVHppc0xFaGVKKzlQNEN4cXk3eVJ4Y2F5enN5N3phL1hKN2UreXhMSXVqU1ZNa0NSa0QxNUtMRTNCbXVQWjB4RklNNE9ucEdhZUpaNStnajNUMGsvaE1HUjlUeHB2TFdPMFZkaUhyWDd1eDY4YTZ4RGJ0NHZmT2lmNmQrd01FZjNjaUU3RDUzSDNaVHJadk56M2U5QmlvQ0tIeFAvbnRtU254V1BUUWlySjJWRFpJcW0vQkdsWHlVc3NiYXpPUVA1WjljMndncUExODdISituVkpReWREenRtRnZJVUpjNGY2NEpLMkhzS2FaQThlaVZlaFNGY2sxTGZ3ZmxWVExNR3hmZFU3cVcyYXZibWZtZWN2TExTVkFMTGp5Z0p1TXdCc1pTSERTRzJQeURnY3V6T1BGWVFRS1lDbFpueXU3WFZ1STl4RTJHWCt4MGFMelpBMnprQXNCSEpXNTJFZ3pLRmhOQVhDMXI3VDBYSTBKVFpyRklEVWJHcTdTTk9NaEZaTnlHY3Z3Q2JuVWVVNllmMkZoR0pQWjc3THoydSsycTRWUUNtVEp2c0E1SmczVmVCU0loRjhRaTNYY2kwWVpVYlBXd1JBT3R6WWQ5SWlMZ0grM2wvdjJNK2RFcWw3VHdlZ0hHUHFMZ0dqOU5Hek5yMW85cDJ5ZlpXK08vUGlXaFFzRkdOZnFRNEFVampuTXlHTlZwSEJxT0lRYVhNMVlCNnU1aFRKZnoxbjM1TTluKzcxR1NGeXdZNFZRWlRqZ3l1aCt5RGUyemFDcVFRemxJRVYvdERZQ1VOdDUra0orMk80RnVpL3FhOGJUTDZHL0VUWFlxZHp2N0g3bmkrS2JiQzdXZWMraGNRaVIrOG1pMlorUmZWK0lDcklnakV1K1JXWDd5Nms4d1htWXJHK0F1L25XUm5ZMHpidnBzOTlDVG4zcldZRGcwaW1tclM1c3hwQXdlUUFVeHhENUtRUnZqd1k3eFlBS0U3bitSTTdtaWxqbS9nWmpNcXRhMEFPQ3VzUWZ3azVrcm5IZHM3a2ZPUW15NDJCb2hPZVYvcVpnQmRleEdodmFCR1phOG42VjUxaEI1ckk3dDZTU2gramtwVGp6bHlpMHJoZyszMlR5d1Juc3R5YTBobVJlR3NLY1FuWk4waU5FZHVJT3VBd0lhZUJYS2FLOTVWblFuZ0Mvc09PTmpSRUpoRUFJaVFGeFZwZG5mM3Y1OENwOGZOVDFYeTdicmhCbGVDUzlaZk1Sd25rNWhJQXZKM2JpVHJVZ203N2hYT1RQVDIyREdWREpGdDVtbCtjaytKL0FXaFZJY3EwSWMwaVk4YmhtR0tkSVNMMkhPK0pHYmgwYXhvS2crZEdWdU1KQktYT1Q2RHJpZFFDVXFCbEFMN3NtdVRZeGVodVUxVmpNWWo3QUE4S1JFNjhjQjU3T2s5QitHeG82MXBrRFViZjVZR2FlQlZnZUxlakh0eXdscFRyNmwzTzArT211ZS9saFZDL1JwbGRJU1JqOTIxdUV4OXM3dTNhckpscVlGWXJuL2xxclBHOHNIWFZyMjRLeW5LZnNXV016eFJrRXVNNUNBMFhJTkdKdm1ONzVKRTgrbGwrbmg5SGZYWUhjL0s1Zi93YjJOME1JRFBoVHI3YmFlbWJpMkRyZkl2VG5oMUpQQmNKV0VoTkxSTlFZdDJPaXFCSkhXckxJZ2grbU9TYWJlTDZaRHdidGJPVkdSaVAyZWU1d0YwaEwxZ0RMRzJjSzhqeEh5MzNzVUxkSFYySnBsMzZrMlFkejRzTm50Vno2Tm5kajRLSDAyajZzSnpxWnBaL3B2SzZ5T3Nkc1MrVWVEcS9oenBBcVFhUmtTQkE3U2tqeWdqYStFZWo1Ty92SCtYaU9BVWY2VFJPSGxpeVZ0TXhQQzQ5RGpHMjFHVzludURYZ3IwSFFtTHAxbTVSRjM5c3RJZzJrMFpXd01lbW9hNXNTVHUvOUx3RlhkL3Y1ZldOZmh2MWp1Y2ZGWG1iWnJsa2JlZEk2R3dSN0VHcjJzSHMrdGpNdHpLbjJNOUhrVzJNRWRTbUN6RThiWXpFWTR5Y1VBd2NTYnVmL3hqUTQzdWZ6UmxYRVdQOVo5bVpaaVNSOEx3ZkozZ2NDTDdiR1hlY2pyS2VoeHBuRytOV2RiWTUzZ3M2M3NFTjFhbGxXRHNxREhudEwzUGFub2g3YWV2aU5Ta1J5djFtY2RKa3VLTngrTTRoNURQbiswSkpqWUdzc2Ezek84ZlE0dGZnNmZoeHNHdGRBM2lwWHZmU2V1MStJQ2Q5NmFla05hRmhDSE9sdUNldzdrQTR1QnVvVDBPc1RMRTZnQm01U1VCSDdaZVNpRnZUR0cwek8wYXY4VElWSG4vMG5ueGJFczh2dVM5RDZsZzlIbUsvbDZuYi9KNDNxZC94bDk1MzVqdDk3TjR6bjJtWDVxRGRqbllFVEFma3NZdU5UUGRJWDlNYXdOTkcxbjNmVGZ5c0Z1QmduMTJmN09UQjZWSHUzWDYrNjN0WmIyNFJ6SlgyemZ6NXVaTGZRcHFEejU0aEFORVFORFBUSmpMOGpnQjNkdFBXVUIrMzU5NFo1L1h5eCtDNHZQTjgrOXdudWJ6M2F0Rkk2b1BldEduM0drSnYyb1JyZjI1R3I3dkV6d09OWW5udTZaeGpaK0wwL2twMWlKU29DUi9uaEZybkR1RmpocU16aTgyZTJKL1JMWUpOTkZSb0NITTNSQ0FWeDZ3bWg2SmJOWlZtd3BacWd1ZHpjNklTY1cxQmMrZW9VRC8wMyticzVQdTgzNTFxdlR3bmcrL053WHNSd1Z6TUxIMmNXTVprTC9mUi9ieG5ZYzVaQnAxcmtyaVhKY0RVSjA0b1JtVmZGdnR1L3NIbDVrdE5VeFRpYTQrUjJWR1FkOWUvYUVKS1MvRlJkL2ZqZHZtUkNWNC9rQjhtMkZjM3pJaVNpLzcvaFlqanpmRmJ1bElYNzFGQUlERE02dkhZMThVK2JOcTBqK2Rpb1M0Sk5XVEErYkp1NzJFNW8zdFFCVzRNeUMrQWlLT2pyUEc2THhMUVdzYWExdUlJUVJ5UXNnN0dCenkvelk3aXV6aUd5WVJ5OGJXanBhbnovR2R4SlUwSmRob1FBKzJ5ZXVJbFdYeE9WazNzZEk3N3FxbDdZMXVXNDA5aHpLQ1JGZVl6RCs4dUpYWFZ2NlRtMkw1WnI3WXVLTVFPcDdiTjJZN3hNU1NmUVRFbm5IOEFJVnJTdEZ5YzQ5WDFOcDFublZsdDdUM2RKMnArUndpRGEvSThVQWNIZlBuWDVBdXkzSExMTVh4TGo2UDFkSkxYVHRkcHVxWnBMcHhnYUhsazZlcVpra0RuUFJOMXpaQjRQZGNRampTY2Y5ZnhJNzNmZWFpRmxxRlFZbmhFYzZrV1dYTUZBWGpBQ2x6bjkrdkpIUXBFeHNOQUVPUytqeHlKS1lqQUVqSWpraHNtQXVWVFNZc2NyVTVFczYwb1F2WjdRcFphKzd1V09KV21kWlNQbjV1MTljbjMycHhIeTV4T005eGM3b3ZlOVNNYmtTVi9PQi9mMUNZZTNJMndOZlhXT0puNjJucEhPZHFTbUpGTkZkWjcybWVEVEVPSmJGMUxLTlkrM1p1MnBtRWhlWUNRbDRwbVp4aFh3TXNrdzR5TWd3anVVN3d4OWg4aVd4L3p3eDQ4RSt6dHFaQXl6ZTNXNUsrMTgwLzc4ZE4rL0xRZmplMUhjajhIZTErYzJ3b0t0YmtQMUVqcm5oT2ZGK2IwTkJjSWdMdzRXVSs1WDlUTFlvOEk2bDM5V0ptdEo0ZlpXaHlyMDRjdnFkZTVoZlZlVTVlK0pQRnVTQ0xYbGpUc3lwWlBMZDFDT0I0SFRJTEUrdTVndExRSVlYTlMrRzVkN0JQSjZ0TURCWGtoZ3J4S0hjNFl2M2ZvL3luSGZ3V3NFYlo1V2cyT3N2azhCdEZ4blgvelFpMzU2djFOSzV6N1FpQ29FQk5vMklmRnNkTndPdWY3UTRZWFp2TjVsQkp2TFVLeEdHZlNYaGM0Qit0eStMejh3VXV5WEJ3K0YrUUpjOElRd2JjMkt0N2ZmRmtDTzErM3Z4MnRqdUpiMG53UHhENVpyTXNqOGh3cTNnTlNJWks5QmFKamlQYjYxUGp1eG5ycGhGb2RUcXhXdktJOTNqbkRkQ1p1S1BKMVJCbGYwRGZSWVA0SmdhbVAzejNqcVRsQlp5aXU3STUyVFBNOFhrN0lTYzhscFBGVFdvZGFwN2lGSXRuTS9mNCt4VGU1R0ZtaWRpejE0dWs4TDB1V2Irc245bjRNMjFoSXpYZkQ4ZFkyckxaeHRwQWVSMnBCR1RZcTYyTndHZHB2WEJObk44Y0xxYXcxRjVtVzk5bjNkRTJnZFp5UzBBc2grMWRaSU5yUENUUjl3T0FrZ0tsWVdjYjRiRzIwdXYwcm5UczBIMnNkSE9sMDhDcUVxOGk5V2djM1pIM3ZtZklFVEZuR3J2RUptbzhWeWNzQ3lTdjJwOG44RTd6bmR0Z2NGY1pLblZyNitJRHRqYWtyRVg0SEJSeEJHaE9jdlo1d2REaTA5OUs4YXdQL2h1d2pZeHhiQktTM20yRGJhbXhTb2RZRzVIMnhWMDBBMUNabkF1Uno4NDYyd251cnkxbXMwMjg5NTBhM3psRVVScnZnRlNqTk5WbUNkYy9XOVFwWUlkcmJCcDdEazZhNDhZYWtwcTE4SlVKbzNuSmVGVVF3Y3J5OUpPSi9wMzMrT2ZrWjlNZG5uQTg1Tjh1VTN6bEpOMTE3c1hzaEJsTTFIbm52Y1g5cHBuWjg0T0Y5Lyt4aHYxYXFXYnRmV2t2UDdPUW5CQk1WSUZ0MFFyZkYvb1h3SHJTM2tuSmY1dDFhQ1NFV2hOOW02NzhDOTBWL3R3Y1JFMFBoWlFtNFpUNjdYelhBOFY3ZytGYnpjenRzTzhXNWlsRThETytScG4wQnhyMEI0Vmwxbk5qSXI3a1VDbXBCUUg0aEZsajBKN09ZVHptWFNHa0w4UWI0bG9OUlZGRmYyMmVZVHVsWWt3dXU5ME5iY1NmMG5rclB0OUJTdm9kc1h5dUpCbExmdWl4ZXlabFhvclowamF6SzRyZ2dDQWkxQ0RQc01qYU9Hem5BOWhacXFUbHh0VnNaQy9ZTGVhRXZJVFFQUEoxZll4OW93dm0rdTFIMVJoakRtL1ZZaFhWQzlaWlFhVjZmTGVEZ3l2VkZLaTVSbitNNTJqcC9yaU5aYkpQZk1RdEMwTzJmdVNnVWVLOTNMT2NrSytRSVYwV0JzTG8rQVJEcGhGanRjdjNKa1N5cDJJYXNnSWdac09nRUUzQXBJdHFTekxpNnY2d3RRWEdaRzY1MUxuWlNGS2t1NXFLNGJtSnpwNE9wVDlMNWxIZ2dMaUR1WlFuMkU5K1R1a25kczd0dGNqZlFqODQySUhIL1NLNFJqeFhoNWZ0enpsMlBVL3pjdVNsZjNheCtETnZWakJzVGhLYjc1bDFNVm1NYzR5V25BczNSZjJITzlnUGl6aCtxdDMrWmFNVVhpRDQzRTcxb0lQNzhOeFJ0YVBOT0d0VkJXaEZPRjhkOTFwb0lmbEwyZDlBWk1CT2h0aDcyS04rR1JQNDJOMlBnT1hNNk1naEk1Q0xxSWxQYlQ5OHFUMGhFSTV1T1VTVi9UVnVpL0piM1NlcHcydXVYdjlPUzhISkQyOW84MTlHb3JsVW5ITnk4cGxVckpGd3ZLUHpsSk1wQ1NkejA5YU5pNVRmd1hVWEJnYUp3Z2lVQlQxWGtKcVEyUUlRNlJjRFIwTjVrNGhPbm1NdEtMRkNCcDQ3aVlDZWFvTWhpenVVN3JCQmFhMXdYdmtlNlBmdFRCQ2Z1N1ZlRm5tNThQNU1VcDM5RmtsOFdqd0NzWWVpRzNaaUtUR1c0V09EZTBma0RFV1Y0cU4yYk5JTDNMb2txZUJ5SUZCRi9GT3loRWkxMHlLdXN5bk1nRlNaNldNcDlGR1ppWmltK1hDS2srRVB3OFRXb3F4V0VNeUNmV3NvZkVvRXIwcDlaMkMrSjdVNTVTY1RBa1dyeEFlM3pxUzN0V0FIZi9XZk1sd3dIVDU2OXY3UUhXb3hqY3hEUUoyTlFFa2NxQ1pNVWhNaE1YY201RVZzTGtKRDFSMFJGZ0J0bUwwdGE3QTVVUHVjeGZhZ1R2Q2pucnM1eVo3eGFmcUV2MHcxU0luTTE2NDFCZjVad3pGMmhueklYSzFrN1ZZSkRsMWprZkoyVG5LMWw0TFVJV05hbFp3ZzEvWVBrUHpYc2xudUtlOExPQ3A3MmpvN3RNL0JpN3EzaUdKRzRNeE1NZEFicjVXaUc0MitGVGUvdHJtaDJ4L2VHNFoyeGgvTSs4Y05iejBmOE1KYnVDd1VSNjZyNTRPMDhhUW40QzdxbjVIMnlPWTcvUWpCdm5uSkU3MDJ1amIybzZuVnEwL1BVb3ZlcDdCLzVMdmVCWEZWTmJyRGtLd1lrbjJmcWFFODRpWVhFNGJ6RTFOa1l6MDh6RVhhV0JQekpJV0RqSk1pckUwNmZsSjg0UDFmYU4zUWhjT1dkc3oydHVPODFtTWZ6Z1hLd0J0cUs4QlpEdnVsbzZlT2RGYUxWcFJnZzRlWVZZdE5ZUTg4SWpzbGtTWHVBZVFKMVVNdDNCaHFJdmpyaEJOdE0zOEUycFRNcTlkcFFzYjJvUGljQWVkT09MV2tFa3pBb2lCTmxIRnFRUThOam1BQ21ZaXBzUEYzRXRwZXhkRzFOOXJsR2V6Tks3MThlakxlVUo1UDAzNWJGWEJxSzBPVTJQUlVYSkxZZE1QUUIxUFZCMUs2bFRaODlKVTJFd29wY2MzWDR2bEt2YUNyUWdwaHRXYXpsTVhwRnpCL2x6N3ExZkI0dDQ5cjdQVkUxdVlXTWR6anZSeS82VHhIMTNiQzltcnNiRGR0cnlkUlBaMnQ2WEdvWlgwWGR1OUQybnM1OHI4MEw5UlM0aHR4QUlJbUtMd1cxNTh6Rm1iNGNTOU4yck1GM0kyTlo4bEZ0L1dGWkZETkt1VTBBMDVEd2FDR0pzU3VkMERBY0g1eHB0NWFMdktKbnY1by84Ykl1Ri9nTnhZeDhkM2hSdzd2WEsvMHkzUjVlWm8vYkMzRXdUMC9Zc2xnWVl2NTRtWFhMNGtqVDlaZXRtUVkxWXBLRHZKTjdxenptU2dQalRxeU45NllxMGFXVTQvdFk5UnVZaTdVQzNGVjhBWjhWelhaMDhUalVZN1M0YjMrcTc3T1doNUQxYitJeXBQSEJIYXpiaURzZkY0VHZCbnhYai9OM09FWXhwMlV1YUpQckhrbnRGZnpSRk9OSE1JVExhcDUxazF3RHNPTldLTzZjQ2t4RDQ1NDN2TS9vN0xFdDNtT1NIdGNyY3Z3QUR6elVVUWtQRTc5eU9nSmYrRzNLQzgyWUJ2VDdOdUhUZ25NMHhWM1pPczgwNUxDczkwZWxjZVFaWTZhdXZuV2pocGdlbC9GYlVDN2N5T2xvNjFrb01yWmhvWG5mWFU0eW5odnNVM1hQRU12cWxldTdrQnRHYTN4dVYvSitXQU10ZG50Zmc1ZXV3OXpmNE52c1gvWlIwRDU2NE5YR1BsV2hUcHBpVXpJczhoVEhVY25EVjNFTU5zaEwzT1FtS1FvdHB6VnMxdVV5SHNyUTFGRUVXaGxmd2hNc0hHMEorQ3ZiNGF5SXZoTGttQ2FjajB3dXh1TVJFVjRscUtWdmhqM2hHYThaK3ZmTTR4QmpZbnRFUk9GcmVOWUFoMXFIMTJ1K0YzSUl4NTl0T2FKMldjMmlwSkdBYlIvK1hFRVdKKzcvTWl6bWdJckFhVG51dmlXZWNFYTFlSXBjSjltOGMzUCtsS0pvL3NFSitWUy9vSWJUTXUxUnp6UTNrS21UbnU2MEh4bkhQbzI1QjV2UGFXelhONWJSMG42SXF1K0dIaXBoZW9zY216U3Y2b2JheXRJUmwvUFFrNXhPWFEydE1RNkE0Tm5xYStsL1lvOXlpNWlHK29PVTg2SldzTGhaejNKNjNnSUgvOHVYOTE3VjlDdmQ3NUV4QzdnakhNY3I2NkdCL1VxVkwySkRsQTd3VzV3OXFRdStjRlkzZVdyVW80YlhoMnpwcHppdkE4NlhlWTZud0JXUnJiTWpjR3BNR2ZTcTlycXZremtyTmhCZ2JvbVZhQklYZnJSdm83cm0xZ3p6bXZrOGQzVXM3THYrSHJPODFCTzgrcDdzSXhYZmszZGM0SjY2KzF0UEVoT0wwNWhQWURCaFBjK2s3dGxsVUw4NXYwbXU2elNkVDRvWU9wTGp5bko5bzcwSitIR0JVYkVkbklObUV1R1JTN25RN3V2SjBENmtDUlU0UmFzVXYyanJQR3NabzAvcDZXVDgxUE1xM05FdEhSMlJNWFVscTZrWE5ib0tuTmQrdm1kbFhEQ1JMSkhhV2dVMnVjUnpRbm8yWUt3RDdDL2M5UzBiY2JVVStHQm1qZlZUK3FYN0tlMVhHVS9pTmVkQ3ZuOThGbE85YW9NOXVoRy9BTit0bHZFazVYR3RyWnUzbm9WbysxMzFPWCtORDJsbGM2ZWxIOW5QNTBEMmpuUUZjdUVGbm8vNzNQSjE5VkpTSjk1NVBhRkQ5TlFBNXdUWXFBWFZrU3plZ3phSE9DbWQ5eHEyQWRpL0E5NmxQR2I4UW45bWZIQ2dKK1dMOXczUWhma1Q5aVBDMGJKeXVLcStoNCtmMjliSDdIeWpSVlp0THZzajUyNklINzIyRllxalozRm50c1lLbkduUXArV21zVDZIMTFiYTl6bHZnc2trK1lRRzlaYVdmbHpEdnYrV2ZnN0JxQ1ZmZnQ2QjRMdVFpMUdSdTJudy9xOTBtTnZ3TFh5STYrQVdKMmFDeHhqN215bUhCOVhmU3JuUTE0RFA1RFRHazBoTkw4Vk1wLzE5aTBtRGU2VmNYcFJQNitCeFdqTHNGVGlvSmRaZmlLQkZ1MC8xNzl5aytYeXF6ZytYOWpZTytOMVg5VmpqNnhoU1NKeU9CVFZIMnNlKzhnaFdGYlRLOGZnQVp6dUpNV21kaitLMUpCU1l5WmV2ai94NTFxZUR5WWxSRXd4MTFYUFZhYVhRZDU5Zk56ZzJzUStGOTZ5aTRWejlFMktYTWU5MlZPVE03L3ZLMVh6eTZPeEpXbHoybWFtMllPQ2RzL05QeTNYN1lhMnZmTldIay9vekJNc0Myc0dqL2RmR1hFMHg3OVc2Zjlsdk90NitTcmVuRFg0OTk3TTA3SnQ4LzVxK1pSeTdxSzM3bEhGczVWMzAyQkt1QnV2Z1VZNkd2RWROWU0zd3RITTVIMW5sV0tCbXIrRVArUDZnUnlzUTBFSkM1L3UrOTUvZmV3dGFoNjN6MXQwMThCUHBKOEx2TnZDMlRpSWNQTkJPNjdmUUY2blBPUTJuT1NkdHplOEl2dnhwK3dVNXBoYmpSL2NacmM3T3RNalJGekgwTFhPOGpmRDNwQjZmNTVTK0tBLzdreE9vcmk3eGVXMlQ5THNnejBkckQ3WXhKaGpVZ1hWd0JscXFHd1IxNENacjV5S1g4Wld4WUdSV2NQRiszRi9YSGx4SjNGTk03a2ZpSDNFeEVId254REgzQ1JWNVVYQjhUWERjcWJaUE52WXI0SjQrTnRuWHhjaVJ1aDAzRVRpSE83R1UxK1FnUzE3aWROem1lM3NEclZUcTYrd1c0WWZHWVdZYnU2SnZkNFovbDN1eFkrZ3RNOFpNTnIrbU9TZXMrOFUrYkRNY0M5aDd1TmNtL2tKdExQQmxIRUg0WEIvTWY3WG9jeTdYcVJUZmdUcStWb2VkdXBNeitnTGIxb2hib3E3L3JiWSs3aFBzSGh2Wk9vK0dQV0hyNmF6dkJDdzhCM0RLZ0lZUkc1dUd3dGZwbEZlOXg3dTg2dmR5N3VXZVoyNWMwMGRVMmV2OFNVMkxLczd1TzNvWGw5d3BrQmNlYm03ZXh4V0d2dEJQRFJnaDZCK1JvSlpQc0xSRjdQRDkzUEVFN3hNZTEwMHNVVGtBcGx5ZmtKdzZzVXVKWll4WlovQnAzWXhHT0J4YUYycWhJMEx3RVc1SGl4MWRUTEJkS3ZLZ3BEbWRsQU8xd0c4QjNQSEVUeU05SHZkakdnWGhlWmIyS1dYOFU2RzJjamgrWmVzbjlKazVuOFdoemVzTjA1Um5hWjVpYmdsL2YySU5SaGxlL1lJSDNpOXhDWExpdVFJSGxmSGprUnJVWjdWMU1uNmNMNG94eHdmZzRqTlVaTlZ5Ty8yWkhGMTVycjh0cDFtaEJsYk1ZWnlydGE1cGpVSHlENDZrMW1sQ2R5akhJeU1QVk4vbXFCOUU1Z2xuR1hLdFZ2WFAyc1BQMnNQUDJzUFAyc1BQMnNQUDJzUFAyc1BQMnNPWDFoN3ErT2x2NUkyY3NQQk9KRzF2RmJrV0RHVmxTNGlqR2s0NzBEMHQ4SkhLVWpkc2txOTBzSThJK1phVWw0SFlLemNFdmNFdjlKY29SK2p6QjlacG54NWJ3TSttMkJKektsRDhTL1liaWpzQ080MnNLaTNORW84MzdYbkZNVVh2eSsxVjVOYnlJN1hmMTREelFEL3RuRWI1dURZOUpCL2dTMnV4OWxMKzBwcWNHeDZ6YW8waTRFRFdJRWZ6TmJrNUJaazY4Tk8ycmkzUTR3bzJGTVlEeDZTRUEwOW4wYkFIZXlaeUJtTlU0c2hvdmxaSkxpM2pIQlpXRHNmR3RrRzRqV2g4bGZMTFhzWDdnRE9VeUdjMTEyT2RrSEo3ZkUyOUp0T0YvS0s2Rll6YkY1M3IweHJWMElOQ240LzJ1eFhqM2J5T1F2TXBUZkhhdEErTzhDT1MrWkp4bnhmekgzVnhiVVBPK1FiY1NreSs3M3hDWTlrenhzanFLM3hqWExHb25TMWQ3UzJtQXZRMlp2a3VYVjA3SE9GT3RIcTVoazJtR1NBcDJJZDdUelVINEYwOWJSdjRhamcrNmU2SEhIL3dKT2p2VG5KOTJqV08rK1BoUjNtWEdzN0xPaDZvcW5HK1Y5Y1lVaHh1OGJPcTg3VFRGaTlyb2hLZmhlam9sblRGKytyclBCRWlVMWVRUS93WjdGZkhUbWZNeU0rVG95d0JOdGMzT3hCTHBuNDM0YmdlWEhONVVjeTRMMHNuNUEydWUwd3ZkY1F0US9XaHBqRWxHcnREdkNkSzQ2MWxqTFlLeTBPL2RibGZtd1ZkOGRjQlc5YXQ3cms3TWxZQ3pkOVB2c3NETmZGU3JNUWcwK085L0p3MU4zblBSdEZ2U3ZrRVhnUGh0eCtUN2YvLzI3OSsrZTl2R3p0Y2ZQdjltL3Z1UmI5R2kvZEQ0Qzd5UC81NXRoZWIrSDBmL2pQWS9sOFhCZTdhMys2alJiQ0pZbnVEdjAvc0VIMzc1WnRueC9hMzM3OE5wMHpjQzhXanJlV0ZJMWtTajdZT0JmbzlKT2szbzcxOTlzL0RFQjJHSGZQVUN3bTVwOXdmczI1SFBUaGFmdk1xSWVTZ0NmZGRQcmdRakFtK0UvS1FZQzhKTUplSlZXT0wwL2JETUdiTlVJTmdFZ2RqNU5xRmV4eVl4K0ZLUGc5WFR5OVpjaVFRVmc0T1FEai9nQTFLVGdham5ZZWJuTUIydU5uNVFOcXowV0o4M3Q0R0doQmdZVmdkNWVBWlQ5K0xoTGRYdnc5U3dhdDBVUXNyN0NoYlhEY3BKaXlHMHdMUk96V09JS3owdkYxT3VOUE81R0xaNldobmE1NFQrTkR6Z1ZHYjF2eDJKcUdNS042VlRxd2JpbEhWR0tTVEV4dDhUei81N21xN05NbTV0M0J1dlh3ZkxqYytnR0hxRjRqN29LRWwzeURwTzR5dkV6aG83MGxhTXVHNmthZXpCYkZ0Wm1sdnhnY0hDVDZRS0lCQU5KQnQ3RXZBblJBYTAxNUtBbU16Q3Y3Sk5wcDdnZkg5YTF3MjNhVG5uVjk4Zm1lRGpHVnBkM1k0Zm1JYVFHcXlUeGZvTU13S2pEZnUrWkxBb1BGOUY0MVRMa2dKUkhJNGVCYmp2SkUvV3dPQ2RlTTVJUEZQcjUvZWw3Y1NmV2NnYk0xWlB6VkVLMXZTWXJPUU9IRTZBbkxXNG1TcW1lYzVpSTJ3ZnNuSTN5SU54UE9QSWZOdm1oTXlnU05zVHN2ZkZ3c0lwUTIwc3JBaStLNkVLa2krbXhZbUJXSGV6ODlEQksvUjNyb3FnQVA1M3Rua2ZPVG8vVFQ1c3lQaXRPQjhJMmVUaVR1a1FvTnBBdUNtSXpZbkpGcEppWWlQNjRKUWQ1cFF0RGgrdHdoQkFJdThGMHIyZHlHOEFjVkVDaUtpd2hPa1NIS3p1S3lMUEhZVW9WQ09uZm9OT0kwYkowVGZvZGdGaEFiYWJYTHlQa3VhZTNRK2RNN2JwVDFRR1hjdytqNU11aHZzY0daN0JEYytPRHJMT2lGaUZ0TXVKWkpIZ1VmRWdBK1dwSEdXZmp5NEhOb01kVm9ZZ3lZZ0xiR21YZCtWMWpFZGl6Mk02V2EwZC9USktnZGUzUWpnYTV3b2FuZGZQa3FxQmJhNFI0RUFHUkZlSnZSUm5BYzVZWmFvaUhOMlVoSWlwL01tblJzWEpISzNnbHRoUmhKakNra01BL0dmaFhMUmV5dHhPQ1pQQ0EyRUF3N09NeUlKQ1FIUnJkdlJBa2RIVEZGUUdUdkZ6dTFyUGhQQkVrb09hUkRnNSswa2lLQTRnVkJMb2pQVFNkT1VFMXFIMTBEWWVnUDE2SjYzaHlIbjdid2UvLzQ2R08xdC9mRmdjdDNZTWJTOWJhZzh6S01OdHI4S2k0TXBOK211TGNOQ1RxOTd0blUzcG9FSGc1MVVJQ25neEtNOVpmRjg0d2d4UTNmdkpueHM5Y2FVTkl3RlF1MXJFRlZOZ2xYS1NmMXUySnJxaE44Zzl5M3VpZXZMZzdqYlFEQy8wR0NuelloZ2NkNVFhQmxqU0xTVXlGUnJ3YkFObXV0U0VzNUNJMmZqSUsyS29LNS9mVjdpc01NZWtRVnUxRGZjT1JzTkVWSkFQeWUzSk0zd2FVQUF4QnB1QVF5UWlZMEI2S2lMYmVYQkRZUzlaWGpJRFNoQUpDVUZTZ1ZranRXRU5KVHdKY3JGZDZpd1BZQWUrV2d4VFlrS2dZVGc0SGJ1TmpaZWtFbko3T2o0Y1FDRnFhc0hkL0JGNHZya1hHVWlseUxRVTZKK1Awa3VFMktJQWdsamNjNHBuVkVSU0xza1lnOFdmZzlqUzBmWXowV3dqbnZINit2MHE4VUZDMDJYRkNpZkNncGkzekVGRXlEbXM0UkIxRjk2YVU0TWR2OWRwc1ZSQ0V6RGgrK3l5SmRKd2FaOFR2eFZKQUdySWJqN3lvUk9WU0drU1RJblRlWitqWjNJa3ZpcEFPR1ora05yRDBoYlNrS0ZlNUlBSlkzZk9LYVJSVStZNVFLQlFKaVlKMEhSeGdtN1FOaG82dy9wR3FJQWt3THBBUlY5a3Z2ZHZUTllWd0RjS0dqRkdEK253aWc0dUhjSHdzSGRxRjh5Ri9IWWVSTGFVM0t0dHMzQnlPMm9RSEtmRWJNT1J1Zlg0UEV3UWRyemxOSG1CSnhlL216SUNvTFdYKzdsUGhTQWFvbzZHZEFwOWZmWGVMNlplTi9hckdHY2JXTVN5WVB4b1N3cUF3SjZaNXNJTk8yOGFqS2VpL1UyUDQyK0pQRjdrendOKzNnNzZ6Sm5jWmR3SkFlYXBvVXo3RU1Ca2ZONXROUTBaWlNTMjVwVElmRDA4VHNRLzhLY0k0SXZxUmd2MkFtcGpqaFpZUjN5Yk1pUnpMMmppd3lPVTl4a3VURTI1RDBDdWVDNkgrc2tlWVZ0ekE5c2N5WlQxaVoyWjdzZHNsRThSSS9kOHVmUjdpVjRMQ1MyYmpmUnBENW4rMkttbW9rdHBnbGNHSitjUEhNMlNtZ3l6Y2lFcWRhV2J2bWVmcW9ET09CekNvNHVmbmU0aCtYOFhGMVlkblR4b1VCV3lvNW04c3NYa1lrK0RIWElaU1ZPcURHV01ZcXhEMkhyTkY2c0FjY01wemt4K0dzZ3hKNHhabkppYnAveEJrOUV4SUxFWW9YNVJmd2tzNk1nV3FUM25jR29uZ3dMMisrcGNQTDBlakRMWlNMVk5GUnNsODh2UFc5QjcrZFhtSDhzLy9TV2pBNnl5THkvOUxxT3NYNzZWVTRFN3lWWVY4K3RnWUk4aWNhQXE1cW1GVG9uWG9PbjgwaWF0QlZ5Wk5KNGdld0wvc0ZMaE5BMFpMS1hGUW1hQ0NuRDB1VHcrQ3NGa0ttMnJpdmVZTnRuU1NMdkprOWJxN2ZHUGlTeTlQZ3M5L3pPQ3dIUHhMQjNEVWJMRjRuWkRWc0lCSTcvN3Zadkt1dzluUTJBSUpBejZUZ2NseDZuSVJ0OFJIbnA2TjI5Si9ubkloaXF0b2o5UERwYXZlUHlkUUJFYjh0eHlIemNYcUxvQk9TcDU1U1VWZTA0R3JOV2tuVUYyVnNxd0Z0TDFCR2FoaFo1ejl2bHFQZDBsbnZiNVV2dzlFZExrcmpNNzBsRkFzeU9jbkFDQVMwRzRJdWZLYUU4N0M5V2lEZ3JGVmNZQUtsTVhaT0dwdlZiMmNuVHFKTFkvKzlnSjF1TzBXRE1BbkRHcUJkNWF2b2VaUkIwTzhFNFdQb3B2Q3d3RGFmYlg0ZTlyajgwZHNKUW8vNStzbHkrc0ZIOHNucU1ocVg5bTNsL01TTG14M1N5ZWFrUUxpWE5oR3E5bU04SFJCSG1uTFp5UTQyWjRUZ2hKN2YwQ3lSOHUxUk14T1VLditrSVBnSGVRNEdPRVBaekdvLzNhWTBkLzVqTXg4K3FOcDRaVEN6cVdsZFJlNFRBZmFKNU00TWRpeE5XRVRXeEsweVlzVGhueHorbWpHWU55Vy9xUUs2WlQrVU0xdlI4aXFneTZHMFdITFB6ejlteE1tUDRIMXEvTzFUbkQ5UW5HL3ZEY0p4NHZZb1lrL29xcWNoc2kvV1RqR2RWOCt5Q0ZEMG5pZDdxQ2JPL1J3cXRQUDI3UkgvTDhjUjlzbUk2TC9vVlFuV05tcmpHQjNlQWhKUmd0VGtKV2ZrNDhDc0dDdVJzVXBKVElPMG5aTU1BM0VuRjFHMHFibVBycFA3aVZvaTVOVzNFY25TMHQzV1dkV2JiNWVnenpWcGtQUHEzODVLVll3SEhZQjhDbWlLa1ByNm5qWnZGaFVBRWZaRmpTK3NPUFBLU2hnMjdKRjcrVkZ6Y1NCaXRBT2FZUzkzSTFzZFZRSkpzSDFZbERScG92aUpuUnMrMWN6aCs0bkNubmRsWkwwMURPRG80bms5SWcyVGE1SnJuTnRFNXZYYzgvNGdQUk40RDFHSkt3azdsTVpkRnNuOWgzOVhVMFg3WUU3NmIrbnlKeDhnTHRUcGhhNXFyVnFtWXF4Q1plaVlRZlBhazdoRUVOcUI1RytvY2pDMXBkd0V1bHM3anVYdzNuMVE5emsreExDcEV2T2dURFdSV1lmemRzTXVrd1BrV1JJWDVIQm9vQjZoSGtYcmUxdUZPYXhBVDJhd0wxM2tvdlM4cTJMVTFqZnQ3a2NlUk9oODlCOG9JMFFjUTQwUXBFQS9iU3lwNEV4SnhpQm95djhwRzdRTEp3SFBqNWpxeFFFeFFhdnEvSUhhOUVLelZJcGZUOEZ4UDd0OXp3NGE1OHA3UmxreTVlR3lXeHpielBScGlNUXBzTC95R2lLUFd2VWN5WnI2ZjVpeXdEeU1QdE1TZS92UVIvcnk5UHlNdmJOSEFuVFoxUVU0NHRIV1BkY1BzWGVRMmtCSU9rSGRIR3orTlVaWW5yaEIvYjVVLy9pekJaUzVnT1g1endoUGYwcTkvdmp5ZUVJN0N1bmkxRExYamRKVDNkUDhraEJFWGpaaDFnajhkR2U5SGF3cDRob1piUzJLaExrZHJZL0IzVWF4OFNPdDJ4Um9Sak45ZzV6Y2swd3djcmh0WnVyaXZhSlk5ZWkxSlR5YXNvQlhxcTg5ekVlK3RpQUNyT1hOcDZlTEs3Z2tUcHpObXJJNkM1cXc0Z3R5NXFDQ3JIa3hOUlpQNWxUVjlXRTdJdmtMOEVpS2NtQktNN2gyT1IyM3lRS09aK1IrUXR4UmpwME1GM0ZLQTdmUDhPSklZbUVOMW91MVZlY2NYc1p6RGNXYmRSL3IzdTU3dzlIUDJ0OUgwZVA0eFhWZm1kb0NzU2VmUDlYbXZHK1MveFdOcE15RzJnd1JIQWZHeEw0dkN3ZTJvR3pmVVp2UDVzWmhmck12VGtQVTdFRUMwR01jMVZrODRPTmkya2ZxSmIzSmo1TUxuRDNoTnhrN0hJbUlJSU5TcUhxeE1zRk5Obk01VHpWNTMzejlQdjdkMHRyWlI4MkpmNDBiSHJ4VG5GQittRkdndDE0ajUxUXZxM2w4RGpvVE9Yby9OQkg0OHFSdmIrcWhDV0NUSFg3YTAxMHBtSTNEOG1kWGhlZGJSRlJ3UEhLd0FjRWZZWHZ0dWtoSmVaTGlTdW5kNmxwLzdFZGlzWjVrSTQxSGJSYkFUSnlvdTJ0MjNFYUlabmVXNnVsMHFvc2kvVGlydDJzNEpVZXpwekhmNXVmOUY0alpOR2tQYnhYMGt6cVhublJiSlROTG1VWUxEY1VLdFU3SGV2OE52Y1B6VjBYd0xjR0xpaHVJa2xBazdMK1lsbDVZMGo5WCtuTHc3T0s1d0xiSmYwU2IwWTEyamFIYk9TUUwxaDdXbGRmdnFsTmUwdmhtLzlxN21GQkZoU2RMdmo2bElnRjhVZlM3V1NWSnNqcHVBcU5ITzBsdjV2bHlseU9BTkhNVmt5dHFHRnNWR3dqOWQxRGpYWDBONHdTSkg3eWFMOW1JN3NkTlIrSUpQRVZzNkN6WHhKbjVGelg0d3RYUVZqM0hKcjdoOGQ3REcwN2w0UldiK2xLamN1bFh1L3orZzVrUUp4Zko1UHA3MWs1bStKcldpdnJmN1RONStOR1Y0UTR0SXZqN3duU0ZpbmJSdS9zYkdZNVZWUFh2MldPbGpOTUFXWGM4bGtuY0gyMjltelUzemd2aUJkMDRiYmJJNFZ5SVkvc2FOaFJUZmcvZVZDUkg5QnYvQkpxSTBSMGNTVjlaTmt2ODJ1STFKWmNOblNUd1JzRkM3U2pIRXI0aHA1WjVRSkFCcGwzZW9GZVFWM29ya0lrUm9XMHVvNFBrK3k3RVN6R2d1aFBRUjRSZUNkY1I3WWlxQVJBUVNldDQ1RjhoOVdFNXI4eHhGc2dyQVl2b1E2NVp4QmZzdmFiYTkyV0JHY05YdXhrSkRJeE1malltWXJYcCtEUVRHM1dpb0lvK1VOVjIxekNHbHh4VUo4VklDUW1wWEJFVEcrSzdOYmVDRGlRTzcxWnJwYzEreWo3VnU1cXNRNXNUdnR0alFSd2dobDI1SHczdVo3eVpQN09oWkdOdUFjWGc2amY0R2RqY2oxcHczSUFtOVFWeVpOdmRPdUpQdmRrWjUvRDRvOW1oa0FoY2JOOGt4S2lreGFhdTRmalUvdDdPVnVYanNNTHduTkR2NWtseUJsNHFtck5ydFl4ZGlLeFJmblgxMkUwL2NBaHZTR2E3ay9XalczOHY5dk1tZENsK2ZDZEZ1ZitsdXRMMURlam5LZ2pxY2hseG9wRmJQQlNMTU52N1JlZlQzOTQreVByNmlqelNhdWZzeFdhdnBHRVlsVEZrdHlSRVF1b1Myc2Z3TUZvZmlJTXJyZTNGK2lrYWRDa3hPczF4eWhlaGRFVXRXUjJEY0xsYWt4T1c3dkxhbXJlV2VEM1c3TkRkMFN3endCZnE1U0c3NUJlWXh3Y2lEdjUvMUFSVjZOS2ZFdnkyUWpaUGo4SGh2Umt0TFA1MHR3OXRhQmo3My9iM24wdSt6cEM2Q25HUW5xNVhEbWhrQ09jUUpZVHNJbjg5SnpkZ21CR3JNUit1R2RVSi9kYVRyd3lMQjl0TW55Q2x2RVpldUd0ZlNpdVNpbVhnbXpiSDRKcGZWSXpZcDJhdWxUd3JYbkpDWThLbWErQ0szYjJoUDV0TDR2cUJwVStLWFVnN21xV2E5UWIvdjVqWTVVazVROGlVOUFXSk83R21GS0hJR0paS3FuY25OOFg0YjJvYUNmWko4clVsRmNTelNOMmRpWDdaQW5FVEpKWDJZNTRtQXJOQ0NQajFUdDBEY21PUXpIcFl6am8vdTQyUHorTjFsY21Ga3Q2TWQwNTZrK3dRZGpldEJHZkZIUzk5RnlBaEQ4bHpFM3FTa001ZWtJZ3I0TmlqQmZqdk5YK3lieEk4WGZRci9JK3FkSlRIQWxqRzdXc2lKWFlqamtma0l4S1NwcU1leTBLTkNNRFJPcU9GNHE0NUlmM2ROQmlhc0hjRDRnTjhEZmNVdWtJaE5VaUYyQnJBcFdjeENSWE1sOGVpMjZzRXd6MTlFS0Z2Q2xMVWxsYlZJNzFqYWl3MGtuNlB6OWpCa0ZHM0N4S0pHNHVLTHo3cVRpYWJLdzBBUVRYMjhyUmxqdjdSK29NZXl2RDZnWHRJVHprNVNJcUJaUVE4STUvdEVJSEh5UDY4ZllUQTZ5NkkybmZXRWptMm9XOERlYnJTVnpXbE1LdnFQL1hwaTR3RmJndGZ5OWhPeElIbVBiRnpDem1JN1lKUXhzMys4OUxyUTkvS21YMkJwcDl2RFcxS0pwVVZabjBwTFFSOVY1OWV1MU4wNW13SUpHQm1mTExhWm4wYzBiNmNsdzBDWVU5dEpZc202ZmdKanRKem9yTDhJdTN0WkhMV0tKOGV6ZnZKM3p5TTR0RStjMURsOHhoc0lwZm5sZFBDOEdpZVdya0xmdmFtZnp2VzVja28rYVdqSTNhdy9IcCtFNUg3ZXlQeGJUSjRmVjhORThGNlNaZHJ2c2pTbTIxM04zRHA0SEY5RHdIb2ovMHRJS0F2N0NDSHhUZmR2MDVpVWFza2Y2SnU2ck9OczB2N29Wbk5zTmZvaVFmMEMzdnlyYTNlZnhvb1JIQ1o1RHpGYTREV3BlVE9ERVo4bmpEYWJzOTJocXFFZjB6bkZCZlZGWTg1MlorcDhQRlUxdFl4NXIrRHRLTTZaekg1S0o1NmViNnJPUFdYR1BFVForYlh4YkRydnZocXMralpsdE5lME54WjRaRGFUUGNIWENIdkxBQzZKMk9IVW5SV2lMUDVNTWY3L1kzSlVFbW85ZHpSOFRLR21tOWx5bUEvd0hlTWtlV3d6SkxpT3Fib2VMVWZuMGZtMUprK1M0c1d2N0g1eERVSThjdTJYRDcrWThQL0MzMkJHLzdZZWdxeGYrRzRlNENLV3FCQkVMOWlKVC9TdnUxeThjMFVMdVNFS0Y4MEZLU3I2Wm9TWnphR2pGbXFKclZ0OGdlY2l0blV2b2MrVjQ0SXBQcEZnaFl0aU80VWNITmZkT3lGZ2xBR2Y3YVM0QTZqdGR2ZUFLNXNLMm55OVRtdndhWjhPcmUrZDFqV2lEa1doYXp6K2tRUHhnOFZDRDBRZ1RDMmRQWGdaU2JxMXMvVFRXcGJFa09EN1NZMjc4SHdVcjREam1wd3pvOWhYc0JoTUNENXBvQjZjNU9PWTU5cDMvSUY4Nm9YZm14S3FVcXhpbm84d0RTQmFocGd0aS9kQjlBNndITWNzTDNCcnphVCtScy8xYlVrOHYxQy9JK1ZUZUprK2hVcndWUG91SjlGZTMvRFJ5cjdWWlc2T1lqTFBub0h2UzRHOEUyQUVCaGxPNWFZOVQvRjNTaUp1VFdPMHBUaThsZE1SZUloenArdWxFcGhMV2ZkOU4vR3AzMTd1d1htWnVuVmpqUGNrSEZlc25RN3AyYUZrd3VmMHMyRjREMU9jeGd4UG0vSTlRTjUzSnc5T2o3bFAxMTFiMHlmL2JmcTBVVGh5WGlWeGx6OEd4MlhwSFpEODYwNjVmbStYK1hWOGpWTHVOYk9EeHFqNCtiN1dYdDJaRCtTZTEzQ1BLUVlTeHFyWDc4bzlkMU80eGtaSmhNY2ZQYUg0bmdxaWcvVnpwa0RTRHZFcm5UTUI2V09acElMd0YvZ0RndmNoZkhYYStyV3dSOTdKZVpFNmRZcE55Zk40emQvdEpsdUQ1UDFDRGc5RVltWlgzL2ZNVUw1YVAwL2R0enYyRzl2S09SbTc3RGt1NTBGRzFIbUxpeTZ0Sjl6c1hlb0dOUDVicTV5MkozVjk0bjljNzhFM3hSa0ozeEhKV2ZwRnZJL0xQYWEyL3ozalJTcGlQMU9PSkNCTDVaRjMyeVpsbUFKQ2hEdG0zWTBDbkdKbXFJV0VXQjU0eGRKOEsrU1luSEM4YzI1aDNodjBmNWk2dXNidjVXNWQ2MFpPMDVKVTZPMHQ1RFRsR1R1ZXZ5TGhiWTRLUGp3SWd2SEk3SkE5Ti9OekEwRzVIMjlUTEhabkF2VU1hc3Q5MGxPYzk4a1U2b2ZBRCtWMHhoRHZUMU94bWNyZWp5YStyT0M3QXlHeTlmdUU2aTA1dU1nK3JGTWhyNDZ5dmxWL0tna3kzaGsvbVhLQUVFNjVOSSt1Y1phaDhKN2twNXg0UU95YjU0ekdnTnVIWGpjZ0o2YzF1OEg5dUJIMjE1VG9HdmJWb2pDWnhsUDhjMlo3YUI3T2w2VnhZdjUvN1AxWmw2TEt1aThPZjVkNXZjZWFnbW05NWJwTFRFRk5wYWFZQnMzTkdRVGtGRk5RVjluQ0dlZTd2eU9lYUFoc2FES3R0ZGZlLzdxcnlreFJJZUtKcC9rMWpya0JuWmtFZXFIa3ZYK1N1dWo5cTF3bHc0d0NRMS82OW5sYmJYeHdnMnVnNmlmWEhtMHg2S2NLRERmTjB3UXZZcFJKejRHWkY5SGVZa1c5Q01aNDlBd0M3dVdLMVlLd250OXRCSEVBRytYYzFpWTQ3eWE5bzdwWTdOOUcwWTh4aW02Nk50OEVEckJnaU1UM2FjR1FNV2hyc1p0cUI4OUdxeUE5TFRoT3JMeHVFK2RnQ2pyUEQxaC8xOXhPOW5sMUVpdFE2Z0ZXNjlKMERyU1hsa3dYZFh1ZDA0VFZXaVNGR1R6VVgwUFBQdS96L1RXWFRTVkJpNUpxM0NremJnNWRaUWJVeUdDbFJQZjB5eVpEdGJDcm43OTJhTWVyWDJIOFZkZmdsK2Ixb0hOZThWbnJHQWMxdzBEV2pvbnQwY2szOU1iY3BHbytRemNOakNqQzZ3bXZaOFYrQjRNZCsybmgyWG9LM1BZbE5SRGdaNU52NktvMzB6cFFHeGpmQVdmRSt4b2V6TjVPQmYwUHpsOG4rUU0yNG8vMzJZbVp1SUpSdkVwbjdyUkhVR1ZRUXZicTcvanhPMzc4amgvMTRrZVFvS1RoZkgzbTJhNkVoLzRFTHYxNVUyMjZSWFZmSlgxWG1OblR1a1RxcTRqYURUREcybmcyNy9USHJZNzJOcDhmSG1PbUx1MzNDaTRBcVZsOWg4MWw5SnAxUS9QWi9TM3R1c1J6UmpGT0FHT3dkMEVIRlhRNjRmbnkzOGxtT0JScndvMnRHWjZ0aXJ1cHVoUUxlMUgvU2Z3dUV2T1VLdTVxQTFQOHlGZlI0YTN0Tlo2UFZzLzhwR3N2aXdaQ2NrMUFjbGhTTzgxYThRK3IxLzB4blN2NldKakp3ZnhNMUprNWxtWU9aa2JCa3RSWGdjQXdrbXRSL2hWNmNtM2xoTUdzaUdMSzNKbTJJWEcrOG53end0UzFyWmpPaTBTdHkyZDRLM0lHc0pvWGRMTndnclpNTzZZaWR5Zlg2c1JWM0x4S0k2UG02MW53YUlQMUtDckIwOUcvZXdDZStwZm9GeGZOQ0hsZmRBdlBtRjJMMTArZTNZbmNwTEZCZmMrMXpaK2ViYUVBc0pSY04way92RFA5S3RDLy82SzJzTUNNTmRWS3lMRm1oUm1UcFB1azFacGJOc0RoaFRiU0d1TnhCaWllT3JLQnByY04xbUIwS2V0SlV6d3R5MmR4OGgxNExLNktza0QxRkZ4bDBNYWVOK3ZISmxnOTczQTdqTXNOSkxVRXQwZDcxNWwrbzdPMytSN215OU9IM0N2YWw5VzU2ZmtJMXQvVWFXaG8yS2YzYWc1OVFpOE9xQmEzVnB4VnM1cWdQYjJlbFU4cnozMFNpMkRHUUdvRzBaZXZpRW1TNWhwNFZJd2QwRzE3VE0vRTBMTlFOeFhRVW1pYlNXaWZHNis1dDF2WG9QZE0xZ1RiQWZhL1BTMnVOYUZ0WHFYUDRHMXhFbWRrRFQ4YUY5QWtWNkxtbHMyTk10bnJwSDE1anNqL21kZEN6b00wOUFOT3VpMCtMMzlQOUJpdnJUUzBXOVE3aE8yOXNTT3UrVnBwZ0xwa3BzVXdBeEZ4dkEwOTA3WkY4dHFxdlZ0dlBkVXdReDFMK0k2S0dVR0p1YkMySkhVaGVWWU56cTh0T1lOQUg2VGcrWEIzVmpLbldBTmR4c2VVNExmbzMrR2xCcnBZN3pNNjIvM3R5L0J2OW1XNG1ETTAwSXdzemplS3ZXQlI4d21UelN1ZFE1SmJXbG1KMFNaWkc0eEhlOTVWOVlJcjg5Q21tcmJ5OXh2RWJ5SEVSZ24zTlJnZHd3UWRLTWVYNXRZazcvZU0rRUJuanQyRWEvZnplOEgzQ1BoWURVWkhiSnhwanU1WVRIZHhkQVFQQUR1a2ZHcHBsZ3FHbDNabjdaVnFFR3VSMUJlNmYwWU82dGVpN2hvZFBPTWNlMzB3M0d5aFdyek9tL2U3RjlxZEZUYlFhcXBHSklaS0htdGlQaXR4RHd2enhTZzA5QjFXcTNzOGdSRWZnclJpcnRDa3Z3UDhkbFBCTmtxcnpjdkw5Tlh1NnZYSWZBRFJJM1RWc3hLMHJYSXpiY0d0MFZ1c1ZydmFmK09lOE5yWXZkT2VDY1VFZ080MU8zL1V1Rld1MGRCVTA2Y3VCNnlnWTljS2t1NE9HeWh0M29zdGVJVkt2YWp3R0NUN0hWYjFGVjlQd1JxQjloWndEZ3lVdW81MURKWlY2NlZKN3daNnl2dEtFK3RQOWhxSFBkcmovVVhYUGxScWczL3gya3p2KzFzdHMvMW01dmsxenN2ODNJUWVka1hkTm1hMWEzVlBWK3JSUDdCbnkzVENkcmRpNWlQbjdiU21zVkxYN21Tc1h6bjNhNnlENjMxSWNuUnJIaVQ2Z2NRVThqa2x2RFNyYmNoZThtS2NVUDlQM0I0V3pzM3F2VVhyQUpmeWtDdnk4TS9WTnczN1ZUays4WkhQcE00Y3BKRmVRT0crVi9YcnJudkt4WHdIL0NwRDhFRGxQSFNML1hzRXZwVU0xM3Z3RE5UeW5OR2U4dThxTlF5YjNQZlVzL1hWZTkxN1ZLcUhYTGhtVnVXaDFmeHowam5jMjhPZnFjRG8vS2dmV3h0d2JHck50Vm9GN2RheXY2dVlhZTB2MXVoclNWeW16NzZxTjF4YUU4dHJRMCtEUk8vY3JvKzZCKzVoZlI5N1dEVkR2b1h2eXErYmF5aDFRUHNkZE04SEV6WWI2QjZBNDlIV2dIT2U5ejBFNXJKczdXV3NibUhjd2pnYjl2WHBiS2JOY28vRysvdWgvbHhZMjdtTzJVS0RVWVRYNWpiM28yNGVaeXJuTkNYbmxWUkh3T2ZoZmczaFpVOTlxYlhrTXdvdzd1dlJFYyswSXdhTkl1NFhDcHpuQTI1Ykc4OFpIaXJQSnQzYVVIMkw2QmdDN3dINEdSdFBjTVZJTFlWU1BJaWhyK0lXMXdDdDcrenBZZGpUUnZSNTZiSSt6VStjZE50NFNUMHg2VnlONi9EUE9mZEk3aDlxOC81cVFUV3g1UE9TK2hVekxWam8rMWJoQTVyM1U1dldXRGxXL3Blc0Y0NWRuekd2WmlOU3NLMkQzb1pyMDNzZ2ZZWUY3WldSbXBOcUFIa08yWnZuYkdqb1MrQ1gwdnRiV0VQajZqcHRUalZad0srWmMxbUI5d0I4Q3hxTHE4N0hpOTdWSkRVejkrbUJaOVhSWFZOZE5hOGZ4amhCYVIxUHlVOC9GM1ZFZmZ4c2E4QjFUb1FPQ3VBRDBDSGtPaDVGMy90MThlOHZzY2hpbjlPZUxlQ3pSNEJsSFE3UXFVcDdndlovdkdOUngrMjA4RzEzTVU1eTMrZHhVcmhIMU51eWpkSUFQTXJQbmVGTG45VGZTK0ZOM0lOOHZoVTZrMFBoWEZIMlQ4NnNjKy9ldzNWL3pFNjN2aC9OdzdoT3FPVG5YL0tzS0E4ZitFbjBUSkcweVFTT0gyS2dJZmZaNHdQNUdVN01KdkdpMVBPbWlmZE5JdzhjS1Q5eUhmTXp2YXBLdnlzcFY2VDlQSEptcjRHL2R3cVM3anBJOUQyNUI3NDlXZmlNaXc1Y1duSlBFb3ZwS0hmV0FuUEJya1c1VnN5blhlMHcvTWpUT2tqRm1TYWRlelhXc2E2bFdMVVVWMFVwV1NzZXcrYjV0cmQxMDhKNzBIc0wrcE42aDNKR1lwSjd4TzhEc2s0QXEwZTk3Y2s2Qnl5L0VydDJaNHVUTUdOekUrNC9EN3kvS2x6UGtHRVNRaldLR1NaQjh0TVdtSGZ3T0NEM0VMek1qZjdDYTZPSXhON1FRT1F6a1hPdTF0bnN6WVEzZitZYjFIZUZhWjdKWHZXaVBxc2Ywem5QRVdLNzhNajNiT1VVRGxZTlkzci9OUG1vMU4vYzRwWEVzYTd5NUN4eXJMVXgyakxkVlA1dm1GdjhQWDdaaHE5eDhXZVZPamtONjlyN25LZ3F6b3J3WkJjNkdYSU1IZmRvN2tiaUZScU1GQkt2clVUZkJlcDhOOVNGUm1qVnM0anhHdTJyUHR0NDlyeWs3ekdzN0RNTlYxNkVCMlk4ckx5bWhuQ3lQK0IyZUhnNGxxYnh2WWJjamVKNkN6bHFmQmoyelFqYmFEZFZCUVp2aTVkYWd0WHZCOCtKSXV4b08yL1crY0JxNnpoVjliMW5uMS9xWUZDdmRCSkxQU3N1NTNKUG02TG1rM0p2THJkeGVoY3pQUHVleHNEcVgrTjA5ZWRyTDhMVG1lS0wxNkRkdnZEL3RBT2V0WGFydjdkenZZTHR3L1pNalJreDdVSGU2YjJWMWR0NXpsdFZhMmRsWEkzeFRPTjVUZG5md0Zvc3dmWlZhelRXeGJGZWM3a0J6emUybFNqb0tUODlKODVLNXUwbG43UFMrMkh2M3NSbGdNNTlwNWtmMzBwb0paSWEwZ2N0L3h1ZWZIVDJ5alVYNFR4bEdNTFhVand0OC9NRDdMamhrZnJtZmkrMU51Y056cGw5TUdpS0l4S3ZrM1dWUVkrYTZseUE5dldCY3RYenYyWDRJTEwyZ0U5ZlI0T09hbFRXeFYzRmg3Q21iMGgxUHFwOWNKL0R4aDVOM0IrUjY3VXoveUZzZEJXdkQ3cG1xb2Uwd2JDZjZ3cUdhblFFYm9DdGxPNXZxVGU4SmM5bE9ORFdqbW9wMkhsK0RGN2FxTURjMy9BNHNYb1hQSW9CN2F1QXhoL0pxU1F1QmNlbUNDeHlmM3QwMTVQRG8zd2Q2dlFscnRlejFFdkljVE5SQ0JxVDFQdkRTL1F0SHFDMHBwOVZkYS9XaU1BenBCbk9TdHRRM2NzNEcvYk5qV2ViUHlIdjdZR1c5U21BL3NkcE1TVjd4cWIvbnJmRGJXaVlHNmhkcWowb0RPYWoraURzdmJrbDlXZFRYVzQvbjFuSS9iRVRpWDNlVEZ0NmRoamg1WDhiRmpQRGJaUzZLcXJXa2IwM20yRThpbm1DVk44eFJjK0F4bEZKWHpiWERDSTExWUg3WVZZOFE2RjV4ZUx0enJQMVZTRHJ5NmpuVlFPL2h3YjZUSHJxcWFqVjhIblBYV2UwOWdxWTNvSjJEY01qaldKWFJkc3c5LzZqWitoaTh5QWNBTVd6VmMvU2Z5Rkh1VUZOdy9KQjdxZFkyYnVyeDFubTE4MTlEeXZyOU9iY3ErUXo5M2llb0VTYUY3UjhJMDY5bm5KeW5WRUxjRElDR3hKU2ZZdTJkY1RBamVGemsxTXRqaHJaSHpNRDdlQzFiQTRJczFINnZySldCTjluTzlEVTZPOUhiNnZwOFcybG0xWVZOcWM1VnFKV1hmaEoza2JGekswVzVsWGtTdmMxd3VMVmZYOVJlcTZWK0kvQ09WTHllL3FNVVI0NzcvK3RGUVZKR0ZmVksyVjREOWpQOC9NeGFKc2pxNzRmTC9oMXZ4bmRMR2pGZlJsRHgzcGNvdGMzVHZRUFYwV25zQTl4Y0lMYlppWTBDdFZvNjZyM05ma1pEMmtsNmUrd2ZtZDhDRzJVamIva3o4eTFKT244dW9FdnM5QklmaXZpalFzK1kyNStaa1ZjQzJhYzZ5SGY5M2lVZFU0b1p5UFhlSFltWDlGcWtmVmdhbnZXV29YUEV4Zk9xd3ZQWlZselFad2ZYK1lBTmNFZTNhaGZ3R05JRjM0WmVWMXJ4TW10NytKVHJjMUxudk9EY3ZwODdUVFZrUlpyWUhibGY1M3J5ZC8zODZ1b3dlaWMyQWVlR0tuSktjNEpzRkdERmRmbHpqOERRbEFuOFhXUDVpUUdkQk9tdXlScXhnZm1NeDlZUFFNbjViSG5CbUJzZjhGNVJEVmFYTFZieW52NC9MWGpqeENORkd4VTk3SS9jZTJhK05IcldER2o5WDV4aitWNTNRRjRXdXNScS9WTnNyYzQ3ek91Zzhsay9ZVERvL080dXJ6L2hubE9EUzNsVDEyWDVJa1J0Z0hiVnVmNWsvT0h6bXdUZlRkdnFMZndHYTJERzdWK0ZFQ3Z4QUlzT3RYTW9wcWl3bjhPYW1NekRzbHJrbEJvU3dXYzMxZWxqYzNxSHFybFJmVzBjRHVNZytWSjh2MkNlZGZma2xicEVWZjBhNXIwaCtXekxRUlB2V0VOdlBhMVAwdVFkRldZT2RJWis5WnRVNnlxdTBaYlRPN1BFbnp5WUoreE9SL0RhNTIzYmpKNStQN0l2ODlvZ2xVendzYjhhOTlyVmVGUHk1OTlmaDkzZGVLRDlKeFgza3pwLzRMYUpYdDN6SlpuSy9kejVYSVB2MDdRdG1JOEwrVE1GSWRDUGRuWTlWc1hjL3RUWmE1OHljUGgrUXpEc3FSaGdyTHhZMnV1dXBoM2hsR2ZWL3dOMVl4L2lGYURsR2VSM09USFl6amVPOXcyVzgxNXlxUzJzaTQ0dHFEVmtPQTJZaG9OZ3FOMkN1M1J6bmZNRGVBQ3BkeTdZbDBlY0tydHNOcFpldzc0YkcyRGt0ejdsM052Uy8zTTd2YXRRYWNXTkdHcHZsdmJONzR2Y0RzOE1CM1J1ajIrR2oybmFpOHZnUyttT3J1dmorZ3gxYjkvWE44SlZjU1pCajE2R1VQZlVFK2hIdjRlNXZGU1QrbEJzNFhmbWtCVmM0a3YrOG55MzdsNVB6cCtOK0tNWVZCVnJKNFY3dFZNNThCMTlzNXovVjV4MDFyUTBMTTZ1V3ZEc3oxK0gyZ1JUaWdtOXpQMWorVkVKOWZ1ckZ4N3RHTisyRlFYaGRUWER1QzR1VytIdVBjdTlXdXRkYTVqNDN3TTI1TkZtSFIzSWRNMXdhbTJEcEp1dThIWnZzUnFGM1J1cTNJZDM5bCs2ajdNMWZoYmdhOU0vMS9nWW1NYnVHVloyT1ByYTU1cndnNGVuTVBXdzdFd3o0YjRXNjNaV21VdDhEaU5vR0V2NXlZM2pJVU5lTTZGT1ZYcTJrOVVTMzFSNWZsMHMyZjBnTmhXUzF1aWt2OVdOUjkzS2U5aWowbXNtNTBXL2dEdFhmdHBUM21CK2hKRFR4UHRzYTJuOTNXWmF6ekgrN3JxWC9QRXJPZDNlYnJsK2ZrWTcwc3RDdHBtRzdkSHE1c3pZTDR1b0MvY09kMzJIcjNBME10OGFzQUlSU1F1d3l5ZllXbGw3UERkMkRtWGZGSXhZTW9SOTlLa2NTbEJXV2lmNy92QjFzU1MxOExoc0xsUTdYdk84UkVEVThHMkVnVkovSzJvZzhKNk9tdW1nU3JwVzRCMlBLMDNLTWZqUGxkdDZkbmVNWkE4VTZqK0ZHZ3pIVncxM25sZldmTjVIVnA3M2pEbk9rdElZRzZaUjZTVjVScUJSUjE0K2JzUEIyRVUzSStqdVQ0ZW5VSDllenhQNjhmNUQ2d3FKMnlnbG1kYlZkcE92eElYOGhoZlVibUhRV3E0Ky9NSlBtUFlZUFc4Q2lyNlVhRktOUjdEbnRaeTdUM1BnMkNkaE9BN0Y3ZCt6eDUreng1K3p4NSt6eDUreng1K3p4NSt6eDUreng3K2ZiTUhWS0ZQZjl1WFdYb21NV2dsNXhxVDNJOXlSN2tZSnZoWVN6NW9SMjlSbzE5cG5FbmVtNFc1TGdPTlY4QkROemNQekplNFJ1aG45bW1QK3hpSytySFBzU1g5QmNPL0NLOURoanM2a1RqdGtiMTlxcVVkeFRpdjREdi8rUE44WUI0ZW5oZUJsZ1RhK1hhblRtN1VpRVB5Q2IyMEJudVA2WmRXekZqSVBhdndLSUxaRlBSb0h0T2JTejFiQjQzbDVyTUYranBwdjhMOThDQjJUcGtXeGduT1RNOCtaOXczaTJsazFONnJySmZHTlljWHJ0cmRZenRtMmtZTVk4ajFaUy9yL1JuZ0RMZndzNnBheXU0d2JZOEh6V3NnOW9OWDQ3L0xKN24rdFdycFI5N3dYZWF2VzU0V2MvNzltTzZtWE8vbWM1UTU3L1BYdzJzekhoelRSNlJjc1Z6RFBPOS9WTmExLzBZZjVEcDdiWUF5ejdaNkRUeUxVYUNpMVhTOVdnQzNrZXR2R1ByS003cFVPekdaNWg0Mmp2QU1XSkljemsrNTV3QThxOWNhdVJxcFQ0NTQyVDNndGhVSEtjencxcVRXRDFXOU0xYlBPM3d2ajZ2V1hhcXB3MXloQTFWMm4wdC8xOGhUdU9nWlMrTWE2QThPRFVVSjJrS3JvUDhXVHhiWTBKZWVmYUo5UjJlNndIWTNDM3ZQclVsUCsvREp1ckZOcUE5RkxrMTFxNi8xdVJnTzNKMXBPOCt4cm5tajNHOVcrTXlpbG11RFgvQ0JhajEzOXE1amtYaWN2ZmJDZCtCUXgwVU85bnYydkp0a1VmZkN3MzM5eXM0UjNwUC9zZFJhd1JxeFhvQUdjWmY1L2haL2JvOXlIb2FjQzNHTmdHeXplRyszWHYvNGYvLzFmLzlZKzhuN0gvLzhJL2daN3Y3Y3ZmODhMb1AzL0IvL3lQejM5ZjduSWZuSGN2Ti9GdjcrL2VTbnUzK2tmaEwvOFY5L2hQN2UvK09mZjR4bnJYMHYwVTgrRWdobXNsSk92ZzJJZ3dORXBmWGs0R2RSTms3aTQ3anRubnNKdVB4OEcvWVpjd1RsazIzTFFJbHZkNWk3d3paWHRZRWRxbEVueXNzVlV1ekk3ejBWSGNZSk1KR1hvUjN2UUJrWjNsdjZqQVAzTlA0WVp1T1A1MWVoN0NudHJDRHRTTXF6blcrdWpRNGhlZHF6emhhZnRzQWNnSjFsaENsdW85T1BnbEx0NWQ5dmhGTVYzNDJ1cXJjOE96d0dpZHhwYU1rSzdleTc4WHNWa3V5NExWamR4bmtidEsweHFKMHV0UUgvM0c4a0tyRmRGaGhuSlVqMFhlRjduZmlxaWc5ZUcrMWNaL2h0YU1qWDFqSlg3VUlsQWV3Qnh6eTV0a2tuNlFOKy96cnNlN1N1WEh4Z3d1Q01YdWpFdENPKzczaW0vU3RRdTRjNWVYWXZtOFY0emJ2bkhSbmRUcDJhUlFZbG5vdUpWU3Z2Z3QwNVJVcmVnN0lacjY4N3ZmajVuWWpZV3Zocjg0aGpMUUlWRWttcFNLaG4zZmpNZlBMWCtITVhWSlJNa2dubWlnV08yWEp0NVNTdVNhdkhiOE4rNFRQdzd3R0taQ3d5OE0rbFRteDlGeGhSTkJFUnh0eDR0aExsSndVd3ZBNVRwSTNRaC9ubXFsR003WDdoSkw2ZVdvbzF4S2VXRTkreDRyZisyWlRXVnlHTExtVllHTVdZY2hXWjY2b1M5ZlhwTEw4Tytkd2t2Z2pIRlpGeEpXakZYRTMycnF3SUtLdHRHVnhaUUtpWE0vZTZXeWV3OWtZN0YrU1VNVGU0alhZZVZYSW1QK01UckRWTzRtL2dKc3llUVlFNVNxcGc2TmhCMVFQb0xjNzhaMm9HcjdjVmMxWWtnNEl1d0hDQUR0QWxWTU9ENzJ4bGxhS2JGYzJiRFJYN0ZpZmU4Y2RTMjRRRDZ4UmttK05ZRGJkaHIvUHp4MkJDblNOSXR1K2dnKzlZbmJGSzQ2OXZqeFNxYXQ5ZGVZNFg0MTQzOCsxZ3p6TEZGdms4NExxajZpZC9wdEI3WVhkb0xFODdlNjlueWlmWGE3TnUxRDNsNTdycWF4ckVVcW9vMkJmdklaUVdDdXNnVnhhY3I5QWI2c25NUjY3eUpKd05VOCtCMzVPNGZydkxwRk5sczJETjFhWGlnNWVnbERQN21mb2ljNHpwckxoVERKdTA3bnh5MXRDVGZ3OHNmK0VzQWhQSjQ4MzM3QXRYNTZVMzA1VEFvTlBuMjM5N3FXeHpjNzJiaklGMThKTHYzNFpHMUFvSFd2WmorZjNvcVhGcm5PeWVnclN6eFduM0E2dktQaVJuL0dCMVpHci9XM2VOd0xGNXJGcHhtS0RkdUcxdXZWUmgwMHR3QUZDQ1pINTBIVzA3dHNsNjg2QURTTTZpY2FLc2htMFNXMUUydHNsNWVTdVRLNjg4cE16dFc2TU1GN0oxTFhadlRBdnV4OGo0RFJ4QUpiYWE1NWlBL21GWm1sQkNzRWllNElUUkxXUkhOVU5OS0ZubWJNajZEdkVsS20rYWRuWGRGREprdW5lRWd5ZFZydmZ0amdMcW00NjFrUlFpNFh3VExxaXdicVdKZXU3WWxRMk44NUZrK0xnOVhPQUV0VDFueUZFVy9Cem1TaGZscWk1NTdCUU9Oc3dkbnV6WEF4NnN1TnBmUkNjazV0MnU4SVVpVTJxK1RiNkF2TEZpYkNDNDczT2p1L050czB3TkozRWR0QXRmTmd1THVjVFdSUzZVcVU2eWE1SDlOTVhxZWV1MlZ3dlgwVTZZS3VqSXloQ1NTMG1jOGM5T3pqQjRQa3lCaDNhYXZpOWNtK1Ryb0Y1WHlQT0dPcTJzdUp2dHVLZDljMjF5NXFGSXFBN2NYMzhNY1FVZGg4TndvTzFjK0R3d29jOUFuU1BsckVNZXE5SCtMb3JHN2lqNDdiNkxUUGw5ZnQ0UDlSRlZKZjRTMnplLy8wSFNiWEgxaVFhczMzd05EVWJIMEdBVHZDVkRMS1JhaE5jcjZYMmVDczlMUWpuZDMwTXFWUVhrN3NRVTFkSGZrUndqTk9JZGRXS0pZWG9kOWlDUFNWem9NRllnZEVyVngzUDJhQU1FSForcVU0VzJKRjZUdkVOTTAzS0g5bHZPbEpub1Z0NUhuMnc5dFhPa2lvdnhZV2pvSzl6V1dtejl5YW9GRDNGdGtoWEUzOVRPN3IycDIrRGw2MEdkZ3NicXR3UzFRcldiK2dwM2s0Ym5kb21FcVhTaUozdkFZK2NaSUo1c2krWWlMSzRLSjFUdUZwT2UyTTl5dER1N2Z5UU8xRUpudWtuM1NPSkZpUXZrUnpCb3l2SXdwMGlhdkU0VkRaRmFtM1cyRSs0VUs1d2FrV205VVdiQnpMT3R5bTQyYzYwNHVPcjhNT3lQbUpLb3JtQ3EyQlZ6aGpkT3VvY0tGc21sTXFiNkVMUis3M254M2xOK2h2YUlyT0VZOW9QalJkaUlWMVJ4dDVOVk0xZFlUZnkyV1dBSEpucGMwVG5DZGxlaENycTh3L21zVEY2MFBheWhseXJYbk10dW05NGl0V21RTHRiT01zS1RHU2dRVWpYRHBQWG4zenI3dDdJNzhKKy9aLzNkcE4zYWpuckJ0bVJDS3ZldUdxNmZ3bXVaR3p5dDRVazhBdWVxbVRiRmJiUGx0VWZ4WE5Fbk1odXNhZ3JOOXU4SlhDTkE4V3U2d0dwSE9JeTV0dm5oT1ZxTElsRkhNYmE3S2xPak9wQ2NDNnVJSzZhdmdxUjdxcGlVYnNOeWxzd1cxT1lxblorVTZMMmZLN0thSDVOSHFxTkg3MzNXNlY0K2w2c3AxM0EwdUxzSDdQTTJhRS8zdWNLaWRjUjIvRkdpN0NZVW9TdmNBVzRneFhpTUlNOUsxQWlIMEZhV25qT0VybmFRSUpLYmZiak9oT2ZDSzgvMm90QSt0NnFlYVpBK244Y1FzNTVUcGt4TVl4Zk51M2RNM2YxWVgvVXJQb1F2azFKMEFzbVh1WXIxajdkVmFWeno3YzRXTzJqL1kvbDhmcEM2NEs0T01xY1JxcHhlbHlOK1pEUTVSKzhjdmFVV0RZMU9IS2IzOS9zUCtKdHpoSk5RY2Uwd0hnNnN5RXZKdlIwdVpuTVRqYUd1TnplMERyTGk4ZHpTNmJPRDE4bnZCZWNWUXdIdXFwQTY0cHI5Q1owRUcraHZxejgvSUdRWjQ3ZkYxWnFpS25nVC92c2RWMmx5SFJrSmtuK3Z2SzZiZ0txa2IxYzVyVjdHaUZMbmpoT29IVG9qVXFmU3FjcXF2N2RqQlkvUjk4UFVZUDlueXJXajU0Y2dqdmVlclJ5RDlhcXgyaUcydSttN2pPYXkwUjYzeWRsZkk2K29PQS9tQ1ZxUmUxeklLNjZlbmNmV0M2ekZLeldaeVNyY05uazI1ZXJEalZCU1Y0cXhZYUx2Zk9qRFZKKzk0NW5FcmxseWRPTW9wajBJWUhUbDYveGxmcDZzbEMzTk02eUJYNlVLdmtZN3lKZFV0UE9XRjFPOHJMLy9nUlJNVlpJM0d6dnRoSFlHYSszbjYxc1h2ODNEdVdPdi9pelBNV2pmdnRsYWd0ZXcySzkvQ0xaRnJqNjFEbEkrRlkwUDhwUVVsTUZySVR1RTIvMWgyS2V1S3pSL2lLRm5IUmpuQ002bGEyV2lRMVg4bC9vbHJWSW5neHV1c3VWcTFOUEh1RmRMQ095R3FKdEtSNFEzR2QxTm5VN2lnRG5PNExWMTVMMFYyaGNVU3BTZlVkNkRlRTdPUkQ1SG9BcFZVN0kyUk85LzJJK3I4Z1FaTFF4OVBOY210UzdKWlNuNmt0VDJ0ZEFlZFpEQjEyaUFVNUFnaXY2Y0tRcFhmeC9iMUUwZ3lEYUxjREJTU25wRStZUzhvU0lxZjUzTVNCUU1VQnBYVHNEOEtvbTVkWEl3UzEwMTJUTm44eUVNbnNiSWl6Smw5RzhYNkF0ZzVBNEhwa0xPTXRlWkxNeTM1OU9idllJMU9YblQvdnZqcm1BMm81ZHFsdllOOWhkSFY4M05uUXRPeHJ4K3A3TVdvU0RMRk1aRzdVbmVzK1hNOFBUcGY0RUQ5N09FQjNocXlPd3ZxdDJ4M3J6NDJVVSt5VkRFRWxPaG9zZGlway9wK0tOL0hpL0JLV3pMa0lmZ1BCS29WT2tBZWdsSkI1ekdpb3FHKzloenRJd3B4UWttY3FQOHFOVDk5ejhqUHhKejc2V2NJL1hiNHcvS3BoRDNzQ2ZOYll4K3RjUDBZQlI3U1Z6bHVwV0c5aG51Z1dlZmszR2lSS0ZoYmp4bnNoa3BIYmEvZDhYOTdleE80eGV6ZTM5djEySmpmNDFsZklkSmZKV1BHY0toaXB6ditYdjJORUN5bDdnOGdDT2Z6K29tMys1QVR6cFE3OWRPZFJuQWRWeWthcktFZVY4NG01Y29uOXk0ZDRYWFhhajFpL280YUVrcS9jTEJvSnZ5ZTNzL254WVlrN1Z3ZlBoaTM3MmErZlkvSlZiWFFjU1hPNUJXc2t2S0ZTejJsK3VtNll6OWM3SHdvaGZOVldFQXZ5WGxlRFRIelVKSE8rSDJDSHFxM0drTTl1RTlOMnplais0RmtXL28yV3ZlbDJidnMxcjhQVGd0aG5ZVUJXa2tZaDFuZkFvaytteTEvc3hubjFKbEZqNHZhSkc4S3hqQTNKekVIZWdoaFVaRXpqN0F4dHhhR3p6ZkdxWDZ4blVtRzVGM3NabmI2MHo3L25mditjNzN1L29zMjlGcFU1VXZpdTh2blVINStkeEdwOERvcGxRSlFYWk5BeHprNi8yejVIbDk1ejV2aDRQejkySHY5dmNicjBYZWNmWFo3N3R4NVhuK3pmaDNYMG5qUnV5OW1XTlNoMVdxQkJISk02SkFGZmlFbjhLSjFiQ09ubGdEcEVidnBtR1A5WHZ1cVI0d3ZDM3RLK2JPaG02Q0VvYmpJZmxQNGp1akREQk10bm5FaWJuRnQxeXFhN0N2WE50YWtiM2ZBSCtpY1ZWcXFRNGJ2aW5tL0Vlcy9UV1A2U3dsVjV2b3hHNmJ6cldGb3RWU0c1VXdiQW81SWUrUjRZSkNXS0cvQWV3MjNEYmpvWTVtTTlyUHk1Z3EvVmRVcnprR1pmVVF0Wk8rZmdxTTh4WXdoY0FPSHEwSzZ0OFh5aFJsOTQvRWJKSUxVRXppaWJrYUlwSVRkMGhjSWJrelc0dFNibW1DY2hQZ1A1em53N0F2K2tuMzU5dkFlQVk4Wk9yQnZpYzVKSGVqUUIzdWRNaVZNY1k5TFlNWnRXR21ya055VjRGbEkrLzljMmpvaC90S09IWGRtc3dvTVBTbGI1KzNOUnllYjh6YzlaTnJqN1lZM09HRVd5UHQvNUwzVDNUQXUwblBnYTRuaHEycHlKODM0TnpLMWFqZ25zSHNITmJ6dTQxYWt2dDVSZCs5aWlYU2ZINWN5NFVNY3RMdXFxbDZ4OFBjUHd4MENPMVdaZjNFejRtS3Y2dmg5dEdTVmZjZTA2L2tPSmFHYS9NdHg3OUV1YktPMktlMzFQSVBubzFXZ05td254WnVleFM3RmNwR0hCZmlWYW1zMTF4LzE3MXdya0JKWWdWS1BhYjhXSERHS21DMGMxZXNISjhZWnRVTVlGcW5CS1MrbXowdHB0ZksrMVFCaXA1UGtHZFI1VVZseGgxTnFtYjZRVVBWQ2NoSFgzNk5Pa1ZkdFkvUFhEdTBLOXpPUHU5eVU4VVdsSExSZTNsay9WcW9NZU8rU1V4c2owNitvUithN3VsS1IvRitOdzJNS01veEtmbCtCNWFjL2JUd2JEMEZ2Q2R6UmhFelhFTlh2Wm5Xb1M1WDM2bDdMOE1BVWxYVjB5SlU0NWJQWWdiSGRKTDhnV0xLVHVRYUIzcTJkMVZhMjMrdm9XeWpLV1N2L280ZnYrUEg3L2hSTDM3OFZpT3VkZ3dXKzcxQ0tlU1MyOWhBWWFSSmovK20rNXJuakdMQWpvRXFrNVp4ZkVnZy9jN3J5YXFDWXZhVUNxZkVLbGRwN2dwNlVmK3gvQS9VbGZDU3hPQjY5NzV5SFErc3lGZlJBV2JoSHc4KzMzVHAya3NOSEkxdjFiMGtoeVcxMDZ3Vi83QjYzUi9UdWFLUGV6ZHg0THltb2p4Qnh5VFhQZUIySUhweDVGcFVXUW85dWJaeXdzYWN1d3R6WjdCOTVmbG1oS2xyVy9GNHFjMmxXdmZnT2ZBOW1Gb0ExTHlnTElBVHRHVjhpb3JjblZ5ckUxZTVpL3FPRmVQSHJtZit0MUd3SGtVbHlwNFBVeCt1cy82NEVrbDlEZ0ZUaHVteFBnK29DRWRiZU1ic1dyeCs4dXdPS0hKN3ZhY0Z1bFEvdlk5SkJDVWh6N1pRMEN2d25RN3ZNeTF4N1hnSFhNbXZjZ2U0U2tkVHprQ3U3c0h4UXpTMzQvZzB4OVM0c3VqNE1jcWlxOUJHVllxaTE4cFVBeFJQQzI2bVhDRVd1THlyRUp5N3FUcVB3Q3NtMzJHVzdLb29DMVJQd1JYbkYzL2VyQitiWVBVTTZubGU3Ny9ORlpmMlpYWG9tYW5rZkNicnI3bnpCNzFYYzY0aW1PaExiQ0R1Qk1MNHBxd21hRThYbkhkSys2NXhkWDVEWTlFSHFTMUl6U0NwQlpYR0pHbW1DZnoxc1FOejBjZjBUQXc5QzNWVEFmNWkyMHhDKzl4NHpiM2R1a2J2eWtFWkZGbXBzclMwMW5MMXNZcmVpYmZGU1p6NVJsWC83aGU2cEFnZWNjTjFwWXZYWGFsc2g0bStDKzI1ckI1M3dFbTN4ZnBKc3Y0RjVabHpCU2xIWExQcXZwRzhVdkE3aGNKWFQydER6NVFxdlZUdDNacktPTFhjV29VQzh4ZHdDMHRTRjVhcDVkNDR2N2JrRE1KSklGemdLMllsYytFWW4yT1Y3OWNaS3YwN3ZOVGlNRUhwKyt3eFhMZmZNL2VHZWMzRm5LSCsrcmlZYnhSN3dhTG15em1TbDl4ZmtsdGEyYmhrdm9ZQmsySzJYUHU4cStvRlYrYWhUVEczOHZjYnhHOU1VVEozL0NnNkJsSFZMbkJVaUE5MDVpZzBQc1M5NEh1RWFSWWNzWEdtT1RyVko4aUd4dWdJYWxGMkdFR2ZYSnFsRGcyS3BTN2pxSE4xMGtwSDF3WnFsKzRhSFR6akhIdDljK002b3hhcXBUQjNXL2t5dERzcmJLRFY5TUx4dHRxNXc0eENROTlodGJySEV4anhvUndmMlpRZkpuRk9zOGJmK1FXcm5ReWNiTllUNlN6cktOZ2VrV2NQTHRLNTdsUGVJM1RWc3hLMHJUaW9vYlFKKzR2V2FsZjdiOXpUVmlTR3VHMXI5MDU3SmhRVE1DRHhoWjAvYXR6eXF0UjhMOXc2eWpHS2pSVTNBUjhlSk4wZE5sRGF2QmQ3NGFnaGVsSGhNVWoyTzZ6cUs2SFV0a1pVWlc4cFkrR3Ixa3VUM2swVGxmZm12Y2I3T2pVUHVmYWh6Q244RWRjTzJscmtxalVVcnB1clI5ZFZiYVY2WFBjd1djWGNDejV6ZFU5WDZ0RS9zR2ZMK0FHN1d6SHprZk4yV3ROWXFXdDNNdGF2blBzMTFzRU5KOGdvYUZ2eklORVBKS1lJemJHWlhOdVF2ZVRGT0FIZUEyQ0Y1WE96ZW0vUk9zQlZvd2duVlRYMDUrcWJodjJxU29lbVR6MlRPbk9RUnB5TnduMnY2dGQ5MGlHUi9IdVVlWGFIcWZqR0I4OEFKNFc5YjNlaTBLaHlsMmlva0c3cnEvZTY5NmhVSTZSd3pheUtqOUQ4YzlJNTNOdkRuNm5BNlB5b0gxc2JPVlBXbUd1MUN2b2laWDlYTWRQYVg2elIxNUs0VEovOXRGS1p0cVFtcnNmbkIvMFhJeTduTlZVcjVkN1VWT0hYWmZxakVZbjNKSWNFTGFEQmhNMEdRSGNoQWh4TlcrWktDOHpsYXlsUG05WXR1UjVoWDUvT1p0b3M1L3M5dlg1OUxxenRYTWRzb2NFb3dtdVQ5cTFqNkxrMWpqT1ZjNXFTODBxcUkrRHpjRDdFbGFQWVVtdkpaeFRndGFsRzNoRW5jNEhiaFptWW9SOXdHNXd0cTVYMGRZcjNEdFRvR05wbndDR0NNeWJIbVE1SUxZVlNQSWlocitJVzF3Q3Q3K3pwWWRnRDNoSEw2d1crbkttWW4rQmFkSzZXNndneTlYVzVmNmpOKzZ1Rmw4UXhOdVR6RW1JMzEzV0R2bThWUHFCNVA3V3hCb2ZBZC8rUzljSng4UFRjaW9aR3BHQmJQMUJuQ0hvUHBNK3dvTDB5MExBZzk1ZlU1NUZ2bjdPaG9TOGwvYm5DR3FyaC9qR25PSFFsZXA4SlBSdXVaczlqY2RYNWVORzdtcVJtNWo0OThLdzZ1bXVxSmVuMUJRZHBXK004L054elVVZVVuMnRiQTgvdXhMbU9tS1NWeVJYU2U1MWN5M2xHOW9uODk1ZFlaTEhQYWM4VzhOa2p3TElPQitpRTFhZnF2ZHlIUGpEclAzV0FGKzNiN29XMmJ1RWVVYTJLTmtxREJCMUM0OXdadnZSSi9iME0rV2VUZEg4TDU0cXlmM0ptblh2M0hxNzdZM2E2OWYxb0hzWTBOQ0MvblZhdVErRGpVUmNiZXFad0xKV000NGNZYU1oOTlseVBwa0c4S09XVU5lR1dOZGRzb2ZtUjY1aWY2VlZWOHZHbFhKSDI4OGladlFiZDRsT1FkTmRCb3U4eDZDNVBMdHlHTk9pcnV5cjVYV2VkdTdYUWEzSGUwSVVENkRwSXhaa21uWHMxMXJHdXBWaTFGRmRGS1dnNE1HeWViM3RiTnkyOEI3MjNEdGVRdFdLUHhPMFp1RWJIYnR1U3RYOFpsbCtKWGJ0REhjVUtYQnZLc2EvQzlRd1pKaUZVbzVoaEVwaW1zcjRMYzh3NytZd1pPRnVCWGw1LzRiVlJSR0p2YUNEeW1jZzVWK3RzOW1iczg4KzB6RGVvRmlIam5iK1EvQm4zVGNEVDhmcXNma3luMzVmRmRzRFFBOGFSdW9jMWpPbjkwK1NqYWthbGJQRks0Z3RYY2VKSnpDRjV4OGRtNGNSN2JZeTIwZGpaaHE4Ni96Zk1MZjRldjJ6RDE3ajRNMmUyK25QMC9MaTY5ajRucW9xeklyUmRoVmFSSEVQSFBacTdrWGlGQmlPRnhHc3IwWGZndkttamc2OTJqbUhsZnRGaXZFYjdxczgybmowdjZYc01LL3RNdzVVWDRZRVpEeXV2cVNHdVVmRndMRTNqZXcyNUc4WDFGbkxVU3gxbmpaNlJTeTNCNnZlRDUwUVJkclNkTit0OFlMVjFuS3I2M3JQUEwzVXdxQmRhRlZtNVJ0RGxYTzVwSSttNUZOd3hMdVp5RzZkM01jTzdxd216K3RjNFhmMzUyb3Z3ZEtiNDRqVm90eS84UCsyRXI4dlZuM2FydjdlVC9QVVAyelAxbk4zM3RDOTJvL2RXVm0vbk9XOVZyWjJWY1RYR3VZNXkyZC9BV2l6Qjl0WFNlcW1GWTczV0p3RTgzOWhXb3FDbi9QU2NPQ3VadDVkOHptc09NYmo0OUJTK0ovZnVUVnlHOW9IYldxZkJiUFVZREZhNTB5dTQ0cDFCZDZHZ3QydVl4NERPWG1rK3lzNVRoaUVzMTdJMjJIc3daeVlmY0U1ZjViekJPYk1QQmsxeFJPSjFzcDRIMWMwSExTUHo1Tm1RTTUvZTUvbmY1dngrSGZpK1ZYR1RuUm1uOTFrVFhVSzM5U0FOUWFIcDBoQmYvY0pmZDZGNThJS05ydUwxTzZST1ZUMmtEWVo5U2Z0QWpZN1VvVm9wM2Q5U2I1ZzVCMnRyUjdVVTdEdy9CaTl0eEUwZDZFWlc3NEpId1hqMG9ObEhjaXFKUzhHeEtRS0wzTjhlM1FyWDJmcWZ2VjVmNHBabW4rZ2w1TGlaS0hSTW9jdnZKZm9XRDFCYW9kRmJ2MWRyUkNSM2JZaXpZZzc4MEJjME41NXQvb1M4dHdjYVZxY0EraCtueFpUc0daditlOTRPdDZGaGJwZ21iRnF4NXd6WGpuZFZlTDM2WjZHNUpmVm5VejB1UDU5WnlQMHg2dWt6MDVhZUhVYjF0VW9manNYTWNCdWxyb3BtQW5mZkVOcytaendLV1ZNbWo2TzVUbzJrQzBkcXFnUFhpSzk0aG0rTW95NThEVHhiWHhWOFpsUlMrOGhhUzA4UGNrYlVVMDlGclliUGUrNDZvN1ZYd1BUS240M2prVWF4cTZLdDhBcVlsV3UrZk1JbEZ2QnNuM0Y2ZnhoSHVVRk53L0pCcm5sUjJidXJ4MW5tMXdWTmEvQWZlcmg3ZGhWZnFZUWpJODBMUHFPVFdJdWpSdmJIekVBN2VDMmJBM0x0VzlwYkVWb1JmSi90cUs3dWZ2UzJtaDdmVnJyNUM1eTJhOVdGbitSdFZNemNhbUZlUmE1MDM3MHpYdDM5M1lDZWEvZC9UOCtSa3QvVFo0enkySG4vYjYwb1NNSzRxbDRwdzN2QWZwNmZqMEhidk85OGZoM25jdStjVnNIeG5QZTRSSzl2bk9nZnJvcE9ZUi9pNEFTM3pZdzdVMVk1bnpNZTBrclNpR1g5enZnUTJ2ZGR6K3Q1bG5CbldUcS9idUJWSW5TaTM0cDRZK21hODRXYm4xa1IxNElaOThBNXVCU2JYTlR6QTg0R25BM2d6dTFNdnFMVkl1dkJmS3ZydTJNVlBrOThTenYzbHVhQ09EKys3aC9TQUh0MG8zN3hTWDEyb2RsSVp6SnhjdXU3TVArL1M1N3pnM0o2U1R1OTJmZm9pelV3RTg5bzZkSFBLblErTG54UDVQVllVWVBST2JFUFBESHdyT0lPMlpFM1dPMFlsekQvREFoQm5jVFhQWnB6RjNuUVhSSTE0d1B6bVErc25vR1Q4bkQzZDhQOEJlY1IxV2h4MVc0cDcrSHoxNDQvUWpSU3NGSGR5LzdFdFd2aVIyOTVQeWlpN2hSN1ROSk1reldxcVErSzRIM0dkVENacko5d2VIUWVWNWYzM3pEUEFZeGE4UEh3NjVJOE1jSTJZTnZxUEg5eS90Q1piYUx2NWczMUZqNmpkWEJUZXhSNkpSWmcwYWxtRnNUZUkram9KZkhLZzlyWWpFUHltaVRNM2EwNXYyKzlxdk5aWmQxdjREa0d5NVBzU0w1M25laHZra1BnaEhtTVZmUnJHbXVCczdNdEpOL0pHZGJBYTEvRittbVFkRldZT2RJWis5WnRVNnlxdTBaYlRPN1A4bWt4WXpVbW0vTXh2Tlo1NnlhVGgrK1AvUHVNSm5XOFNDcS8xMHA0ZitTK0VrYjN3NFUrTSswVHdMUFA3K091VG55UW52UEtteW45WDFDN1pPK08yZkpzNVg2dVhMb1B6RTdRdG1JOEwrVE1GSWZpRE5kQnlxL2Z1cGpibnlwejVVc2VEczluR0pZbERST1VqUjliYzlYRnZET00rcnppYjdwdG5LRDBJVm9OVXA1RmNwTWZqK0Y0NzNEYmJEWG5LWlBheXJyZzJJSldRNExiaUdrMENJN2FLYlJITzk4eE40QUxsSEx2aW5WNXdLbTJ3MnBuN1RuRGhlZEUyNkFrOS83bDNGdERPWHBHNDc0MWVRM1Z6cWY2Ym0zZitMN0E3ZkRBZEVUcjl2aHE5SnhhdVNadGhlNGR4WmRQWHgvUlk2cC8vN2krRTZxSU13MTY5REtHdnFHZVFqMzhQY3pqcFo3U2cyWUx2eldCcXVZU3pCT2k2ZnhGdkU3OHpzMzcwZkc3RVdjTWc4cjhRMURHNTBmMTlzNXovVjV4MDFxdzB2dmlVMmQ3L0Q3UUlweFFUTzVuNmgvTGlVNnUzVm01OW1oSHRZeVlMZ3FwcngzQWNYUFBJM0h2WGFvOVhldGN4OGI1R0xZbml6RHA3a0ttYTRKVGJSMGszWGFEczMySjFTN28zRmJsT3I2ei9kUjltRk9mbVp5dlRQOWY0R0pqRzdobFdkaVQvR200SnV6Z3dUbHNQUndMeEh2NHJOTkgrQUk5VGlObzJNdTV5UTFqWVFPZWMyRk9sYnIyRTJBanEzUzQ3dlNNSGhEYmFtbExWUExmcXViakx1VmQ3REdKZGJQVHdoK2d2V3MvN1NrdlVGOWk2R21pUGJiMTlMM0tDN3JVSi8ydXJ2cHJIYzd6WFUvQldsem5MM3FIbEdsMjMvRVZ1ZFJPb1gzaHpzM1BjWVdobC9uVWdCR0tTRnplVVYvWUszenkzZGc1SitkRU96d0dpVFhEZ0NsSEs5WlRwM0VwUVZsb24xdGY5U2VwNlQyeUtldjczc1ZIREV3RjIwb1VKUEczb2c0SzYrbXNtUWFxcEc4aFBNQlR4dkc0ejFWYmVyWjN6TFV6dVA0VWFETWRYRFhlZVY5Wjgza2RXbnZlTU9jNlMwaGdia0cvUDBpc0xOY0lMT3JBeTk5OU9BaExQSllrZlR3Nmc3bzNUemtGQ2VTSnBib2tvSC9QOUhFZUZPYy9zS3Fjc0lGYW5tMVZhVHY5U2x4SVBuTnFXQ3RZMGd5czBNTzQ5bVdYNXhOOHhrRDkvaXY2VWFGS05SN0RudFp5N1QzUGcyQ2RoQWxLaDBiYytqMTcrRDE3K0QxNytEMTcrRDE3K0QxNytEMTcrRDE3K1BmTkhsQ0ZQdjJObkFuNGpPS1p4S0NWbkd0TXBxNGFiVVBtNGVTRDMyVS8xeU9kMWZYR1BwTzhOd3R6WFFZYXI0Q0hibTRlbUM5eGpkRFA3Tk1lZTIxZVAvWTV0cVMvWVBnWGZuMk9PenFST08yUnZYMnFwUjNGT0sra3BwZysvandmbUllSDUwV2dKWUYydnQycGt4czE0cEI4UWkrdHdkNWorcVVWTXhaeXp5bzhpbUEyQlQyYXgvVG1Vcy9XUVdPNStXeUJ2azdhcjNBL1BJaWRVNmFGUVgzTVBmdWNjZDhzcHBGUmU2K3lYaHJYSEY2NGFuZVA3WmhwR3pHTUlkZVh2YXozWjRBenBON0JWYldVM1dIYUhnK2ExM0JmeUxmTmczRDQ4ZjVoMTZxbEgza2RuNFh1NVBLVWUyZ3ozVTI1M3MzbktIUGU1NitIMTJZOE9LYVBTTGxpdVlaNTN2K29yR3ZyeGFvYTJrcDc2ZHg1L2ZSZUc2RE1zNjNlWFoyczYvMkZBaFd0cHV2VkFyaU5YSC9EMEZlZTBhWGFpY2swOTdCeGhHZkFrdVJ3ZnNvOUIrQlp2ZGJJMVVoOWNzVEw3Z0czclRoSVlZYTNKclYrcU9xZHNYcmU0WHQ1WExYdVVrMGQ1Z29kcUxMN2ZIZXUwYUw5VnZuNWwxNm5rYWQrMFJPVnhrRFFLcnp3MCsrL3haTUZOdlNsWjU5b2o5S1pMckRkemNMZWMydlMwejU4c3Nac0UycEprWGRUamV0ckxTK0dHWGRuMnM1enJHdU9LZmV6RlQ2dnFPV0N2MjcvUUhXaEwvejQxZjcrUFM3eXRkK3o1OTBraTdwRkx2WjAvY3JPSE42Ly83SFVXc0Vhc2I2QkpueGtyMzV1ajNMT2hwdzNjVDJCYkxONGI3ZGUvL2gvLy9WLy8xajd5ZnNmLy93aitCbnUvdHk5L3p3dWcvZjhILy9JL1BmMS91Y2grY2R5ODMrUzkyVzgzTDM3UDROb3VkN3QvVFg1ZzlSUDRqLys2NC9RMy90Ly9QT1A4YXkxN3lYNnlVZTV5LzNRMEUrK0RVaUZBMFN6OWVUZ1oxRTJUdUxqdU8yZWV3bTRBMzBiOWhuakJPVVRjY3RBaVc5M21DdkVObGZEZ1oydFVRZkx5OVZTN09UdlBSVWR4Z2t3bUplaEhlOUFVUm5lVy9xTUEvYzAvaGhtNDQvblY2RUl1dFQybmgzdmZNZU1XVlFVYWpCQjJwRVViRHZmWEJzZFFySVNacDB0UG0yQmdRQTd3d2hUM0Vhbkh3WEYyOHUvM3dqSEs3NmJYRlZ2ZVhaNERCSzVZOUdTbGQ3WmQrWDNUb2w5Kzd3TlZBU2Q0UmxWMGN3VjVZenpObWhiWTFCUlhXcG00WHYxOCsvMVJxSWYyNkdCY1ZhQ1JOK1Yzb2NUWDZIeHdXdWpuZXNNdjVGZEtuOFd2L0JadE14VnUxRFJBSXZCTVUrdWJkS0ovb0Evanc2N0Q2MHJOeUdZZERpakZ6cTU3WWo3Tlo1cC93clU3bUZPMXNMTFpqRmU4eTUrUjBiWkg4QTlVMlJ5NGptYldMWHlidHlkMDZ6a1BTaXI4dnE2MDR1ZjM0bk1yWVcvTm84NDFpSlFRNUVVazRTSzE0M1B6Q2VRalQ5M1FjM0pKQmxwcnB6Z21DM1hWazdpbXJTSy9UYnNGejREL3g2Z2pNYWlEdjljNnNUV2Q0RVJSUk1SdmN5Tlp5dFJmbElBMCt3d1Jkb0lmWmh2cmhyRjJPNFhNb0piMDlNNzY1dFBVNHRydWljNkRJVU12NVQ5WVJUajF0VkpVRmN4cWE5UFovbDF5SGNoTVV5NHdZaHNNRUVyNXJpeWQyVzFRbGtKek9DcUIwSlpuVG5yM2NvT3REZjZuY21wWm01d0crMDhxakpOZnNhbmEydWN4Ti9BNlpnOWx3S3JsVlRvMEUyRWlneVFaVnlWZ0NrdHZONVc4MW1SN0E0NkZNTUJPa0FIVXcwUHZyT1ZGWlJ1Vmx0dk5uUVR0amp4amorVzJpWWNXS2NnMnh6SGFyZ05lNTJmUHdZVDZtcEJLaEVISFh6SDZveFZHdU45ZTZSUXhmM3V5bk84R1BlNm1XOEhleGFuV3VUemdDT1FxcC84bVVMdmhkMmg1MFhhMlhzOVV6NHBYNXQxeXU2cFV0ZFZodE1nSGxPMXc3NTRENkVDVVZnSHVlcmhmSVhlVUU5bVpYSUZLdUc2bUhvTy9KNmNGYmM3WURwVlhRdldYUGtxUG5nSkV1NzlUQm1TdWRsMFZ0ekZoazJCZHo0NXYyaW1zUWNGQXVGNkF0UFM0ODMzN0F2SDZhVTMwNVRBb0pQeDIzOTdxYnB6YzcyYmpCMTI4Skx2MzRaRzFBb0hXdlpqK2Yzb3FYRnJuT3llZ3JTenhXbjNBNnZLUGlSNXhHQjFaRTRFVzNlTndFMTZyRnB4bUtEZHVHMXV2VlJoazFWd0oxQ0NaSDUwSFcwN3RzbDY4NkE3U2M2bmNhS3NobTBTYjFFMnRza1pmQ3R6TEsrS3BFenhXNlBzR3lvSkxYWnZUREpJckhFZHRBdGZhSVpYazFYSUo5OG56NVlWKzBtOGcycXRvSXpuRnBscm4zUzJOejg4UjJ0WmdnVTZxVDJwTDFOWm5GNWZkNEVOMUtMcS83ZlluSFBxd21wMEZjNGtwR3FMUW9tVXZKYWZ4eVRHblhCN1JGMmdVNHJNcHAyUlRoeXFTTGhkQ0RWVmx0ZVZLQUJKN0ZYUjhWNjRqbmJDVk9YbWlKTnpoenNWUWlWamRMTzdiZytHRXIzM0paVzBqM24yRlpkOVlMdlhaK2VXS0FocUdseXJWM1JHWTRoeHFneDdBeEVycVRmSWEyNE5GYk5ncTFNM1haZ0dYZVFKNDk3MSt3QXpmYnFwVks0ZUw3VnZyajFmNEFTQit5N0pIWDNiSTJ0NjRUdlRyeUk0cWwwSGFqL0xtNHAzdVFLWXZ0dVBrM3VLWDlOL2w2TlRpYXRBUFRlbjh1NSt3emdoM09uUUFWQ3pNTDBuK1pDbFlPaXlzZzd5Z0tzK1FyNnh4V3QwSkhFQXRmUkozcWtpWjNNK25mVHQ4RURPSlk4cTlrUnMzVU1IU1Vab1F5MHllMXE4cVoxZENWSnFTbUtNMXg3RlFTdFhPZ3JhNkJRWTNUUWNQR1F0a252WG9tcjF6YnVVbG9FQXNTMHJ0d2JaNU5zNDdmYlEzQnhiYUVvZEQ0by9PODc3K256V2UxcFl0djdoVjdrSjVsMUpwbVpza2ZYMlFjNnRkK3FvdFExN3AwV2dmaTkwNlZ4VlA1QmNtTHAzVjNReEwvYWIrZFpQSDRLVTd6MHYzbnZLejlBZXhVSFNpVU9TTXpoZWhJMTRSZTlaSjZ0bWpiQTY4RzJ6d0E1TTA3aWFjalpKTlRSZkNUZnhhR2lNRkZmZHg2RlFSbnRhNERhTjBXVGRrVGhSZGIrRE5kckJkMVBSemxzV08xanNPWUtpNEhTbStGd2hjQngzbzdHejFjYUl4WjNsNG1pbnJZT1RLY1dmcDZ0L2piUHZxMUY2SDkwZzVad04yVHpvNEEyMG93OXVER0pTQXZkSFREYjFTY1p5Z1RoWWN2ZFJLL1lTWGNHREtoVlNVSlBmdTg3MmlKZmEyNlRVZGVsUzVYUituandFcmRlNGMxcW1ndml0MEQyMW54Yit3R29GbEZWRGF6RjVmZEU4NllQRWVscEg2VHM0aTJzZ2NvWURYZkdjVWFmSzBTYTB6M0RtZVBZNUdTZEtGQnJteG5NbW01SFNZYlhoZDFoL3p1cjV6Mkg2ZmVITWRwdXhzbitmdm56L0dPcXRmNzIrbGErdElFRXRYZ05XVGVIWW12ZzJmSm1jU2xrbnR5WjJqc1hxQlJvVGZhUGJadE1XT012a3ZJWk5tRys1ZmxhZ1FDRDJyVnduem9hOWFQVUtPU1NLL2ZaazhUb0l0alEzVmNqWnRRblM1dzJlbFNQa0x4UkoxZi8wK0hmaEtnYjNZZHpUMnA2TmZyS3B5aDZyblpZL21PeUdBMU9odVhVMTYyV1NhYXR4Ny9rcGhHczhxM2o2K1hocFovMzlENlJncXI2NnhkNGczRHV6dkx0L0MzSGpxbEhzRGVDYTVXZXg3VVdoZlc3OVdENmZoaStUeGV2eStWL0RYbE1sTlo3M2lGN2FSNUIwRDBNRFBVSC9vVTM3V094OFNYekhpN242YzVDZUZyNWRnVGpTMFh6YUtFNzIweC9QLytGeHN1RTlFcE8vYXFSSXplZDRhL0trdDhpNkNkTEYyb2wzKzllUDc3c3h5ZlZYL2IxTjgvMmZyNzNubjNiYSt0ZGY2ZWxZT0w5bnUrMTdablZIdldCYnd2aUwzZllvRHZ1MEo5em9YQzVqY2hRVTk2d2ZkS0xIVkQrTnZtQXlnaEl6UTQvSmZ3TU9aRE91OEErL0I3WGJZVjkzNWtwWG03Wk1mYTZZZjg5YXlITkFOUW9RM3hwU3pML25MZlF5WDZHNTA5SmZwaTMwTmxlNll3c3g1WmtxQlgrUlU1MTM3ek4ydlJVYXpPYmRIK1A4K20velZ2elhXOXlkdjdYMit0dVM1V1JxLytDMlI2MnlHcFBtS3V5ZTk1NytQK1B1NmhYcmlkZjdqRG02THQ2KzdBWmJVTml0WFY5T0w1UjV5V2NKT09OQXFBdFRGZVNoZ1NKeTlqQTB6cGFoWnJhWXpsK3krMnFoZFZGVjJ0NjNPMXZzb0QwNUN5cnE3QzFlVzdHbjNrWWUwdnR4cHk5WmVpL2dOU1NIK01rVm9udzdGSTRlVklXNDJHTVRjNGNFdGVzeTdhRmVubjJwTHE3RlNQVU10UE5vZmpMRjZubnJ0bGYzNzRjNGg3VStSWUxNSDlFejZ3dFVTYXdkc1JGL3ZNKzBLQmhvTzZvUUxMc3M1YjFONk4vVHo4N1o4Znc1Z0tzL0JqUkx0K1dEdW5MaG5pOFFQYjltMVAzbmFjY1VJOGc5VW5sTXFsUVBJUGZlZmxvRXhqbUNYcXZkV1ZIbXNaWnhab1J3QWJGYjk1NVJxWnJDZUZaeG4zdXR4VHhCTGRlT3Y2UmNKOTMvRkxjdDdnRGVRTVV1WDBOQjBtMXg5ZG1oRVIyeFlXWGtuSG1meWVpaHd2T2lPWVVSUlNXSXdqYWI4N0ZyOEwxMVdvUlE0NXlBS1p1cnFsdEhFcHZ3NEw0N2dWQ2JUN3BIYktEb0poTlhVcDZvejRETlh5UDJBY25kcjFRMmhGcXRndGNUaW1aMHdvM25qTDdzbEY0NE01cXFVY2l2bllrK2RwU2YwYmxDTjNONmw5MWZLNTRqWS9zWWVwYm5NS3RGNkl5MnYzT0VYM2YyQzBXSitqTU9VNmdlQWh2VzIzcHRsT1lNMlR3R01vUWdQRHZ5ZkZ5b1AwU2YrUFUrNDZ0Ui8vaUw3Z1dTMDNlcmU4Q0RWY04rMjlYckFiTUQrNkxmaVVQcVJzM1BUM0RkY3FXemU2N29reXBHV1FEb1oyc3JYUFVOZllWdG1NdlIyUmlkMFgxSXJ1TTc5ak41UmdUMzd6M1I0MXBJMWhyT3FXNWJVNXFxZ3M1MVNSMi9iMDdSakp6bENza0hqOTVTQTBiRUpWc1Z0NGZrTEZ2NVZYMEwyYTFzcWZYb3VVTHpFb2dwRGxOU05UcEhuTXliOUlITzV2K0F2cVZySzBkeTVrbDlub1g1OW56Q29KRHpuSDYrNy9pMHVlamg3UDlxbjltLzkzZ2NzNTg3dS9QNHhleStsdmQyUUtrSUYzQnV0ZGVQTHIrV080VUpaam1wajBtOWJIU3owQWhURDVuV204eW9ybUtHOWVuK0pYdUc3Qzk2emU0QmNubFlPMHhSMlVDck1leEo1VWhuWDlTRnlqTzY1RHdFSnpDUG5NZlBsUW9lcFd2UWQ2d1kxMUNjTDU1cmJ2WklsMnZYaVVaUTMyV2JoZmxSYTFZYUJldFI5RDV0dEFlb1U0OGpFTmt0ckNwYjl6NUxQbmRvckxnLzEvRmF4ckJLVE1RMTJydkFZTzhtTU04MXpsdFgxVE9PWnhDNGtzcG5PbGxNR0F0bHNpUzFxNGhkRkR0aHhCOXVEUmUvQ3dXTWJGSTF0elBpZldpM3ZnMWZWcDN5dUNhNUx0Wmk5RlF6a3ppTHMrRmVyblJiZkJQczBOemhsekZST1E3bjREbkIvZjFPY3ZpWnRuUEozckNCT2RKeTdZRGhKT0lYTkR2ZFlJL1NaK2RldkJkend3U1dmSlZLbVhUTkZ6cC9zR0tuWmVuakdNMnRaZXZwYWszUlhzaUwrSDJQSzVxUnM3NkkvMkJ6RXNrbG1McEJlWTF5MzNKbTJqV09ZcXVOMFRhMFUrWHY4VXE3bUhGT0g4SVF3amJhNC9hbzAzQU5tU1FHQit1VmhObFNZbXpEVEx4T1hsSFJ0eC9GSHR6alFsNXgrZXdTdGw1Z0xYcVhxdTB2bzRFL2E5VDcvOCtmT1EzTTdUczRadk4xL3F4TTNrYW1UL09NbHFXdXZ0SzNQNU4xWldjVXEvT3E3dzRPMnZHNStaOTJTeGtnWFNtd1F6NkhMYnBhUzdUdlRtTi81S3Fvd05UMmJUTWV0U2RVTldKMjA0bnF0UWI3bGVGN0xIS3V2UGlHZnZDb20vZVdZVlozTHZBanBCNWhIUlcvUzl6R3kvTnJ1WktFQlRYVWo2VjJrNDN6K0pvV2VtT3E1NHhTVUFMSW12VWRLbDJsKzlLMTZabSs5NXpSMnJPbm9BekZlNnpNSVVFNGlZWkd0QTJTNlQ0dzlEUWNyQlpRTHlaNkM3ZUJsZjhSa251dmd0SWtjMnVhNzJnOEoyZWljRS9ldU02b05RSjFRT3BnQzZ6UXF0a0ozVS9VTlpZN0NTOHZjUVZQWDNkZXVlTmdtQ3NFelBjNUUxVkpmQnZ0dk1IazIzQmdwV0VKZTc4bTIvUzZoNVN6T0xjNUg0Q3FLb3E0QW4zWmtwaGJKd2ViaDlzbWU2YmNlYlJSem54MXI4bTY4QUhuRE55dmJ4V002MXhaYjhtVlRVYmdBc25VSExNUWxBajBiUGd5UDAzNkNzVTR2UFJQL3dGeFZ6RHlwbFJkODVQS3FPZ0ZsRWJUdkg2WE9ScXVlbGFDdGhWVGx5YUJVZUdLbmszcSt0UjhtelNMbGNKdHRuWEllNEpicVQ5WTRaejgzNjA4ZVJ0UFhCOGI4aEljSnN1bjgyVDJ0SmlCMmkvdHJlT2syd0lsbjk2SjVFSnBhSGNPMUMydzBOZis2ZG5vUkdJMDlBY0Z1N3RKZmpSSi8vUHpvNXo3Sk9WSVp6TjlVdWhlNWZld2dDbUxxdFVpdE5TenZlMzc4MWV3T0F3SFVkamY4Zjl2MGp0bGY1ZjBiZXIxa3JzcnI0UnhMckJrVlk1enpXYUV3RjJrdFpDNDd1S1Z6dTE0YitpV2U5SjJ6UEg5dmVjTldjZGN2WjNqTE9pNnpqbWFyN05McFczNnVtQ05EcUFBUWRZL2lhZmsydmV4eHBkNTN3cXJ3Sk00aG1KV0RuUGszWENBRHRoQUdmUjIyMXJIb2pOamNtNW0zdjNaYnRYY1VMZ1dsU2dRckhCYmE5My9mWlhxZXEzWjR0ZVVVZStvbjlJZWkvNlJ6eVBDR0NlSXozN3o5K3pSbXJDRWw3TEY5bHpFTjkvdXdGb0sxRHQ4clFhcXBZVWV6SmVVVFp1cmZKYmwwdk5jMlNqeDdmTXVWNUZtZVBJWk9XK1pVcW0wMTJUM05jYWJpL0F5Vitqa0R0VlVVYlp6SEJvbzhTaFBML0xXb0hnRy9ZenhVdnNMSitkT2llSXRyOSt6cWNnQnRDeDBOTTVKMm9aZmQ3UG02aHROM2F6NTY2UmVCT0RFYmlsS2tmcGk1VHNqVWd2Uy9rVVZocERGcndKUFlmbS9ZZDc1TUhlMm0yNkFwRTRMQm1pSmpUanplemxIQlZNTXpjR3pTYjFWaVhubk9aTlkwMFBET25vaTd3RmVNWWtwd01HZ2VBOExzQ21pWm9GNTZIZmd0VFdxNVQ4bUQ2bExMakJsRGRlMkZWUHVHT2Rpazd4eUFqelRhWXhlWmkwMHArNm14WitORlUxRC9jVmgyQWZzVjVVU1QySC91TE9yL1VGaU1jbFRqem5XaDV5YkpuQkFmRG9MMmpiREFQelA0Q01FMldTQjBHZ2lLYkVzUTl2ODZUbFR4czBDWHZ5SnEzM0NYallXbjY4RjEvUTUyZ1hzckVMaXdOOUZ6T3htTTFaMiszSDh2WHVKcFgxZGZ2K3pGRXRyNUR5VnBqTkFuRmduck1hSFVIWkNKUGNucjIzZUptbXVmOENVeTBVdFdjVW5DRkpOdzdiK2plUVQ4NnhSUGFsTTNvYi80WDBFc2xhaVZqaDRoamtIY0YwRzh2cUtqaUZaVisxUnpOejRJenlZVlBmS3FXdnNPYlJSK3Y0RnJnRDdQSC9DK2xNNnozK2xrK05RYi8xODdYRytpeGErTGxjVmE0dXFTalpjVjMrQmN1OVNtZ20yd3dQZ2plajVIWVhGV1hKejN0VFZIQ2RrL09oR1dBUzEvQnl2NzBBdjQ4MGZQYnY3TWxhTTRqRGg5NzZLT21SUElzWDhlem8zWHl4a3ZqbXR2VzZqN3NoaXVlVVVoVytPWXVwVFphUWp2WWg1djYvYlVWZ3pJbjdpd1lwZGI2UmJyZml2dCtWSlhIK3VtS08zVnVkdjFPK09yZmtUNThhQ2prellld0o4RFhEaFlaYXNIRDBqVGloV2xjWWw1dmI5djZWSEJlcVFUWjM2ZmVBdWlQMGdZam1zQitnRFcwZXB0dGxCUGE2UGpHbjZuRTJ5U1JWL2p1UEZyK0orRGFYWHVqTjUwUDBaTzFBak5zZzNwcWQvRno1UThJV25kL3NBeFZyaWZyK2dFQ2Urd0YvUGZEVStvUVNsdnUxMUh1T0FZdjcwSGVoM2JqMVFMbVE2RjRheTlkck01V1daNDRJWlBoR3d3Z1VYYlluWGlkWE9nV0tVQVo5OTVDcDduaE9RbWlFZUx6VnRxS1BaVE16Z0dVK0h6ZmV3TWEzcE1FN1dJbm1mODQ2c2RXK05NdXF5TW9xeDNWVzVlcW1YeERFMlNKN250WVNMVmVIN1VieUNUODdzWERORDVoVThoVDJLVHdxTjd2SHptT2ZxWi95SmZ1cGwzcHU3QnVRTzd6QWpFN3dHd0dSNURCOFJaMHovN2ZVK251MTVQYlNqS0VnamdXdGo3N0VkRHM3Zmh6MTk0enFUamNoRldHOXNuTUM1dkIyZDZuL21YT2VOMUNVeDcrbUovZ1QwU3BLdTBCankxZmcyeDRybjVyMGc4ZzA5ZTgxemRJclY3YTBXZnc5T2l6dmZxL0E1WG1mWE9lWkZiaWhVblduZG1xdUlVOHdidzhSZDMvK1Q0SitjNm44SHJwejdPbnRPUnN2bnd1OXlaZTNWamRoWDdMZExIQjI1bnI5eHIvT2UwYTA0d25QUlVWcFlCMUsvZGJVWUxkMkxlMjBlZzBHc2hRTUxWSDlyM09NOTdWSFR2cXFrRjVMeG43SDExbVFkSHoxalR0ZXdXQi9kbFRkN2p2NmFQYTlIS3IzdUtBMWdyUlNlQVhYV3JMTzJ3UmxVeGx3TEJWdG5Jdi84VUlsSHY3dW15V2VtNjVudlFiaFh2WDUzMkF2VzBudXNSNm4yL2UrZUpqOG5xUmRmdldZazVYYmdtYk0xczZRWWp5bDFYVnRlOWp3aEJnbU02WTgwZDBHNmN4WnU4ZG82Z2x0amd0b1NMNm4rczEyTFBVaWZMemhuQVYvbTdlcjNQVGNaWHUyZjUrNWZkODU5cko1WGMzcnZ4UGU0WEFkY3UrbW1yaHZuZVMwYU9hM2Q2SFBmeEFZd3pTaHdDb3ZrMlc2Z2Z1YzEyTTljVzZyWWc0UDRCUG9mblRpODU0b2xkSlgwYkdpWVNyQWV4WGc5WGJnSlN0aTVUSEtJeEhkR0dXQnliUE9JRTNPTGpjL3FmRmtyOGx6dTluK3U4MlBOTXl6eWJESXBYeDIrS2ViOFI2ejlOWStuMEF2TDNjZzZuSk9WTzU2VzRrK2tNeFhjZWp6S0RTak10UzVudytFR3Q4Mlk1VDEwL2xSYXg5VFQxbUk4dnRWRGNzRytmZ3FNOHhhMDJzQTlaclM2aGFPNmNyeTdjZitHckM5Rjh5ald6eldRNmptalRtaEVvS0hGMXFMVVZ6R0JSd2xLOU03ellkZ1hQSmpYRWsyZldQU09xZVpTVE00c212dWh6aVcrZmR6VE1nejd3a3hkeDl4QTc1UHFDWkwzL2ttNWRGL213MFNCb1M5OSs3eXRkZ3U2eFlQVlQ2NDkybUlqQnMwbDloMVlQNFhqcTNMVmFjQmdwVG5HcnFLMkk3RS9keXVGZXdaY2RsalA3emFDT0VEeTE3STVYVDBWOGVaNEFwRkRPNlBVZFZZbFdOZVNPZm1kKy9vRzV5UndNd0EvQ0h1U3VrR0RSa0I5ckNBNmhIYXJzbmRZTVNQbWYwZm41eFV1RTlJWi9oaXNNTU1nTkYyYmIveDFxUmJsem90WGZEVVpLd2p6SWFieHdUbHNwYzZYN0J4TVFXUDdBZXZ2ZWhiREhjcEpyRUNweDV6QldhODJZWHRPMHNtVisyejVITGZhSVViV2xuaGFUR2ZhMExQUCszeC96UXRjVGRCeEJXZHVaU2IwQXhmVkRsTk5YTW1nWG5yNU5lNWxkZDNnUG5QdDBJNVgxZTR4bjNEb3FuYVRrUEw2ZTNYeVJiNWN3aWR0N01qVUpDYTJSeWZmMEErL0FCdWNCa1lVWWU1QUorMTM0SkRZVHd2UDFsUG9teXcxMEszblo1TnY2S28zMHpwUUd4amZZUjVYMUJVNEZmclVuRzlQOGdlcVZRQjExNEdlN1YyVjltKysxM0ErMUJTeVYzL0hqOS94NDNmOHFCYy9nZ1FselIybDNCeXJBejI1MFdyc2FGR3d0anBEQTNSREkxSlBqOXFUbTlxOFZUd3d5bkVtYXhvNEJEdlF1Wmx4YmxleHJ5SnFOOG9iRzgvbW5mNjQxZEhlNXZQRFF6QTJBMm0vVjNBbUx6MG5HampRTlpsdjMzS2dUanhuRkROdTV0NTF0SXpyQmdYUzc3eWU3RG90ZXZTcDUzaGJ3Qk5YN0JVUzkwR3ovYUwrWS9rZjFTVmFraGhjNzk1WHJ1T0JGZmtxT3J5MXZRcG4yRStjYjdwMDdhVUdQTnBiZFMvSllVbnROR3ZGUDZ4ZTk4ZDBydWhVRzFwdkRZdFlXVjVUVVc2R1k1THJIbkE3RUZvUjVGclVlUlE5dWJaeXdzWmN6Q2ZjbWJZaGNiN3lmRFBDMUxVdHh1MFF0ZTdCYytCN3NKa04xTHd3MzhVSjJwTDlCRTVkcGJrN3VWWW52cThuMVloYjNXUTkxK1EvYTlYTzB6WGplQzF0TDladnI2OVJ3M1NmZXdKbkRKcnM4SXpadFhqOTVObWR5RTNPc2RmaldBakpIZjgrL2htY0pqM2JRZ0hsdkIyRHRkQUJTbHc3M29VUDBMa1I4OCtHZGZZMDExa3U2TFFManJGamFnTFgraGpuK1ZWb295ckgrV3RkcFFHS3B3ekxTUGNDdytWU1A1VlZTTFhYK0R5ZDZ1WW4zNEdQNEtvb0MxUlB3VldhMDBJakhQcXhDVmJQNEs1Y3dUWCtsZTc0dEMrclE4OU1KZWN6V1g5VHA2bEdNcjFYYys0eW5laExiQ0JOeHBPSm1xQTlYWER2RDlwM2phdnpHeHFMYm1uWlBocGZVTDluWXVoWnFKdUtxNXB4MERhVDBENDNYbk52dDY1QjcxbmJCeWR2eXRFSG5SODZzODNYV3E1Zlg5RTc4Ylk0aVRQZnFPcmZlY2NnVWFMd1pRUG5uRGRUWUswL0tsZWlYaTROMTVVdVhpZnRTK29vU3JtaEJTejRBU2ZkRnRjNGszek5xTmNQZHhoMXhEV3I3aHZKSzl1K0VYOHdEWFFleDl2UU02WHVmbFY3OTVGK0J3SXIvUlhQQTFJWGttZlY0UHpha2pNSUo0SGdabGZNU3VhQ3g1MWp5RXYwMHdUL0d6QmU3ek02Mi8zcWVWVmRQLzd2MGkvRFg5WXNMYzRaNnErUGkvbEdzUmNzYWo2aHRYV2hBVUJ6U3lzYmw4elg4SkxyMDV4M1ZiM2d5ankwS2ZaUy9uNkQrSTA1am90empicnJvNE5MK3o3VTFUVkJrV2ZFQnpwekZENXI0bDd3UGNKOG80N1lPTk1jblhwRVpVTmpkQVJjdWgxRzBDZVhacW5BajdjN2E2K1VWMHJkNjFsZjZQNFoyY0FOM1YyamcyZWNZNjlQK2Ztb2xnUHhiV2YwME82c3NJRldVelVpTWJTY1gxdWNMMGFob2Urd1d0M2pDWXo0VU03M2I5amZrWFh0c3NiZitVWFNrcFA1VExMV3ZPVG5tZmNJQlRlN2hoTTd3OC9GMUwyN3VQL0dQY0gvMkwzVG5nbkZCQXhJZkdIbmp4cTNLalc5cER6QnR6dXRTVFo4ZmFBait3ZFdPNjBnNmU2d1VZRTN2NnNkS0h4YXBWNFVhQWJ1c0txdmhEc3Y1WmhHb0k4cU5QMnExa3VUM2czMGxFSGY2RmYwR3U5N0JUN2sydFY2TDErOE5zT2xWOS9EaGpQakJxNysxQ2YxSG1hd3R0ZVUzTk9WZXZRUDdOa3kvT0h1VnN4ODVMeWQxalJXNnRxZGpQVXI1MzZOZFhDOUQwbU9iczJEUkQrUW1DSzhZR2R5YlVQMmtoZmpoSHF1Z3ArVGRHNVc3eTFhQjdocUZPR2txb2IrWEgzVFZOdFA0Qk1mK1V6cXpFRWE4ZW9LOTcycVgzZmRVeTdtTytSNUhrTzFFM3ZBMDdTT3djQmkveDVsSG5nbVVYMGZ6MEF0enhudEtUNit2QS9jOEw2bm5xMnYzdXZlb3hvNnJPeWFXUld2cy9ubnBITzR0NGMvVTRIUitWRS90dGIvN1BYbVdpM0laNE0yMnBQWVZQWjNGVE90L2NVYWZTMkp5L1RaVi9XR3F6U2R4TnJRMHlEUk8zYzhEQTZlRVpkelR5dG55RGQ5RHNSMW1TZGdST0k5eVNGQncyb3dZYk9CN2dINDBtMk5mQStwN3lFd2wyVnJMMk4xUys0SjNkZW5zNWsyeXoxLzcrK0grbk5oYmVjNlpnc05SaEZlbTdSdkhVUFByWEdjcVp6VGxKeFhzcjRsK1R4Y2V5Szg3S2t2dFpaOFJnSEduZW90QUw5RDRHSkI0MTQvNExhMXVmVC92ak5EMmxCOS9PZ1kybWZBSVJhOUZVZ3RoVkk4aUtsUGFYRU4wUHJPbmg2R1BXM2tMV1Z0U3NBbU1tMnhFMXlMenRWeUwyZm1CeUwzRDdWNWY1WHpYc1I1U1gwUG9mYzRzS0R2VzRVUGFONVBiVnBqNVZqNVg3SmVPSFpkZUQ1R0NyYjFBMkJHYlhvUHBNK3dvTDB5VW5QQy9WMVJENHR6TmpUMEpXNGozc3NvcktGeGRaMDI5NW0yRHNQS0ExWVlPMW9MK0JZMEZoK2FhUlJQVWpOem54NTRWaDNkTmZVejlQcEM3MlZiNHp6ODNITlJSNVJiYmxzRHorNEFwcFhXL3BKZitZRFZjcjNPbmp3SDZrbEI5b244OTVkWVpMSFBhYzhXOE5randMSU9CK2hVcFJsTSt6L1FCODcxa1dlbmhXKzdpM0dpa1BnTXVPNXhVcmhIVkcraGpkSWdRWWZRT0hlR0wzMVNmeTlEL3RsNkhlNy9mQ2ljSzhyK3labDE3dDE3dU82UDJlblc5Nk41bUVQUEJjaHZwNVhya1BsYmpXSitwa2dhakFMSEwvdDBNODNlWEVld2Zyd28xZTlwb3VQVFNNOUh5bzljeC94TXI2cVNseTNsaXJudTVCcjBOazVCMGwwSGliNG45OEMzSnd2ZnB2Nk5KQmJEbWtxc3JhdnFMZUZkTTh1dnhYbHQzZ3g2SWd3LzhyUU9VbkdtU2VkZWpYV3NheWxXTGNWVlVScFF6VTdBNXZtMnQzWFR3bnZRZSt0d0gzOHI5a2pjbm1ueCs0Q3NFOERxVVg5eGgzc1pLN0ZyZDdZNEFUMGppVXRJL2VxcWNEMURoa2tJMVNobW1BU21ZMG4xUHpsdUg2dWRERFJKRTdRQ2pIWWJSU1QyaGdZaW40bWNjN1hPNXR3ZlhjdDhvNnZBdVVnOStGNUkvb3o3SnVEcGVIMVdQNmJUNzh0aU85VWloYm0rY2dvSHE0WXh2WCthZkZUTnFKUXRYa21hbTFVNkVVVWRhbTJNdHRIWTJZYXZPdjgzekMzK0hyOXN3OWU0K0xOS2pudkR1dlkrSjZxS3MySzJYTWRTQWtsM1ZvNmhZOGJOSmZFS0RVYmdnVzhsK2k1UTU3dWhqZzYrMmptR2xmdWxYUE10cnorZWwvUTlocFY5cHVHS2VpUU5LNitwSVp6c0Q3Z2RIaDZPcFdsOHJ5RjNvN2plUW80YUg0WjlNOEkyMmsxVmdjSGI0cVdXWVBYN3dYT2lDRHZhenB0MVByRGFPazVWZmUvWjU1YzZHTlFMcllhc1hFZjJjaTczdENucU5kelZZTjQ0dllzWm5uM1B6MzcxcjNHNit2TzFGK0hwVFBIRmE5QnVYL2gvMmdFZEZidlYzOXU1Ti83MllYdW14b3lZOWlEdjlON0s2dTA4NTYycXRiTXlyc1o0cHZHOHB1eHZZQzJXWVB0WUxjNndhQlY2ZnFVNDFudStHTFlTQlQwRlBEMUw1dTBsbi9OYVN3Z2JjUmIyRkw0bjkrNU5YQWJWbld3d1d6MEdnNVhrdFJadWZQQnY2Sk5jYVMzeVh1WlpFS1NVWnpnV1B1MkFJWHd0eGRNYTdEMkF2OGs5SnIrcytWZmhmWGxYODA5NFgrYXpHeEkzVVV5MXFNeVRaMFBPWFBESlpQZ2dzdmFBVDE4Vk45bVpjWHFmMWNWZGxmbGtOczFIdFE4OEFLNWRVejJsRi82NkM0Mk1GMngwRmE4UHVpT3FoN1RCc0ovN1Y0WnFkQVJ1Z0syVTdtK3BON3oxUU45Vld6dXFwV0RuK1RGNGFhTUNjMy85ZlVkVzc0Skh3WFFlUUorSDVGUzltNzRCRkl2YzN4N2Q5ZVJCbjcxZVgrSjZQVXU5aEJ3M0U0V09TZGN6eVdFVGZZc0hLQzJmdXpibzFSb1J5VjBiNHF5MGpRdWZLYzZHZlhQajJlWlB5SHQ3Mmx0b2RFOEI5RDlPMUpQVnB2K2V0OE50YUpnYnFrbmRyZkxDTWx3NzNsWGg5ZXFmaGVhVzFKOE4xOU9ibjg4czVQN1lpY1ErYjZZdFBUdU1LalJBZnlVV2sza2lvSm5BM1g4MDlaT2tQQXBadnplUG83a21zS1RySituemRBLzEvTFJGdk4xNXRyNHFhT09vcFBhcDU3bmJaRTJUdU82cHFLbXU0ZHgxUm11dmdPbTk2UWthdXlyYWhrbFIwN29jaTl5SXd3RjR0dXBaK2kva0tEZW9hVmcrV0s0bjNwaXpYRmZuK2t2Y3ErUXo5M2llb0VTYUY3UjhJMDY5bm5KeW5WRUxjRElDR3hKU2ZZdTJkY1RBamVGemsxTXRqaHJaSHpNRDdlQzFiQTVJTlY2cGZwcWtGY0gzMlE0ME5mcjcwZHRxZW54YjZhWlZoYzFwanBXb1ZSZCtrcmRSTVhPcmhYa1Z1ZEo5N2ZUNHZ1NzZnSjVyOTM5UHo1R1MzOU5ualBMWWVmOXZyU2hJd3JpcVhpbkRlOEIrbnArUFFkc2NXZlg5WTBHeitjM29aa0VyN3NzWU90YmpFcjIrY2NMOEZ2c1FCeWU0YldaY0F6ZFVvMjJacGpEaklhMWtYM0RhNzR3UDRORlRvWU5XdGg1emZXbFVxcDE1UTBkWjZGeS9GZkhHQmMxcU56K3pJcTRGTXlhNTViSWNtMXpVbHdQT1JxNDE2a3krNUFNdTZjRTA4UDYrMUx1NzhtQzRwYmtnem84dmM0Q2FZSTl1MUM4K3FjLzAzTXREMUxXNUhuamh1ekRkNmt1ZTgrRS9TQ09kUDZPbFJ6K3IwUG00OU1hVDFtTkZEVWJueEQ3d3hFaE5UbkZPZ0kwYXJIYU1TNWgvQm9TZ1RoSzZ6WE1TQTBodEFicExvbVo4WUQ3emdkVXpjRkllZTI0QXh2WVhuRWRVbzhWVnU2VzhoODlmTy80STBVakJSblV2K3hQWHJva2Z2WTRWTTFydkYvZVlyQWZaSnZ0d3hHcDlrK3d0enZ1TTYyQXlXVC9oOE9nOHJpN3Z2MkdlQXhpMTRPUGgxeVY1WW9SdHdMYlZlZjdrL05seVhlUjVRNzJGejJnZDNQUjVnVjZKQlZoMHFwbEZ0VmJCUHlxSlZ4N1V4bVlja3Rja29kQ1dDamkvYjcycTgxbVpsaGZWMDhMdE1BNldCWC9ZdmV0RWY1TWNBaWZvZzJtdzExOVBGZjFoK1d3THlYZHloalh3MmxleGZob2tYUlZtam5UR3ZuWGJGS3ZxcnRFV2svdXp6RDB3Mkp5UDRiWE9XemVaUEh4LzVOOW5OR0YrdWwvN1hxdnowVlgxblp3N1llRVRUUHNFOE96eis3aXJFeCt1ZllBZlhydGs3NDdaOG16bGZxNWM3bzNYQ2RwV2pPZUZuSmw3SEt5RGxGKy9kVEczUDFYbXlwYzhISjdQNUI2UjkvUGxUMk5MNjJIZUdVWjlYdkUzVk8vL0lWb05VcDVGY3BNZmorRjQ3M0RiYkRYbktaUGF5cnJnMklKV1E0TGJpR2swQ0k3YUtiUkhPOTh4TjhLVHFWU25OT2MzNEZUYlliV3o5cHloOEVEN2IrUGVVczNacG4xcjBLa0ZUVmlxNzliMmplL2czOEIwUk92MitHcjBuRnBDQjhPcjBMMWpPcnV2aitneE5mRFpaZnBPcUNMT05PalJ5eGo2cG42dnRmRDNsNzU2RDVvdC9OWUVxcHBMTUwvVitTZDlXdWZpZDI3ZWo0N2ZqVGhqR0ZRVnEyY0ZabjlzZmxSdjd6elg3eFUzclFVTlBhdVR1elk4MitQM2dSYmhoR0p5UDFQL1dFNTBjdTNPeXJWSE82cGx4SFJSU0gzdEFJNmJyY244M2pPLzIxcm5PamJPeHhBOHFxblhNcHVEcklPazIyNXd0aSt4MmdXZDI2cGN4M2UybjdvUGMrcHhuUE9WNmY4TFhHeHNBN2NzQzN0OGZjMXpUZGpCZzNQWWVqZ1dpUGZ3V2V2TTFpcHJnY2RwQlAweUgrRUNkcmt3cDBwZCs0bHFxUytxZkxwdjlvd2VFTnRxYVV0VTh0K3E1dU11NVYzc01ZbDFzOVBDSDZDOWF6L3RLUzlRWDJMb2FhSTl0dlgwdmk1emplZDRYMWY5dFE3bjJmeW80aEdWY1oyLzZOTmE2dDl5MjhQMVVqdUY5b1U3TnovSEZZWmU1bE1EUmlnaWNYbEh2Vld1OE1uM3ZWREpPZEVPajBGaXpUQmd5dEdLOWRScFhFcFFGdHJuMWxlOVlPdjV2Tks1VUFOdlhJcVBHSmdLdHBVb1NPSnZSUjBVMXROWk13MVVTZDhDdE9OcHZVRTVIdmU1YWt2UDlvNjVkZ2JYbndKdHBvT3J4anZ2SzJ2K0U5NjJ3cjhXQ2N3dDZQY0hpWlhsR29GRkhYajV1dzhIWVJUY2o2TzVQaDZkUWQyYnA1eUNCUExFVWwwUzBMOW4ramdQaXZNZldGVk8yRUF0ejdhcXRKMStKUzRrbnprMXJCVXNhUVpXNkdHQWI5emQrUVNmTVd5d2VsNEZGZjJvVUtVYWoyRlBhN24ybnVkQnNFNm9aMXZjK2oxNytEMTcrRDE3K0QxNytEMTcrRDE3K0QxNytEMTcrUGZOSGxDRlB2Mk5uQW40akpXK3Bqdkt4VEEzUTZNdis2QWR2VVdOZnFWeEpubHZGdWE2RERSZUFRL2QzRHd3WCtJYW9aL1pwejN1WXlqcXh6N0hsdlFYRFA4aXZBNFo3dWhFNHJSSDl2YXBsbllVNDd5U21tTDYrUE44WUI0ZW5oZUJsZ1RhK1hhblRtN1VpRVB5Q2IyMEJudVA2WmRXekZqSVBhdndLSUxaRlBSb0h0T2JTejFiQjQzbDVyTUYranBwdjhMOThDQjJUcGtXQnZWejlleHp4bjJ6bUVaRzdiM0tlbWxjYzNqaHF0MDl0bU9tYmNRd2hseGY5ckxlbndIT2NBcy9xNnFsN0E3VDlualF2QVppUDNnMVBnaUhIKzhmZHExYStwSFg4Vm5vVGk1UGl6bi9ma3gzVTY1Mzh6bktuUGY1NitHMUdRK082U05TcmxpdVlaNzNQeXJyMm5xeHFvYTIwbDQ2ZDE0L3ZkY0dLUE5zcTNkWEordDZmNkZBUmFzcCtFREhtZERmTVBTVlozU3BkbUl5elQxc0hPRVpzQ1E1bko5eXp3RjRWcTgxY2pWU254enhzbnZBYlNzT1VwamhyVW10SDZwNlo2eWVkL2hlSGxldHUxUlRoN2xDQjZyc1BwZis3b3FIcXJyMmVlc1oraTA5cWFKbkxQUExka0hYU0ZHQ3R0QXE2TC9Ga3dVMjlLVm5uMmpmMFprdXNOM053dDV6YTlMVFBueXlibXdUNmtPUlMxUGQ2bXQ5TG9ZRGQyZmF6Z1AvKzR0emgvdk5DcDlaMUhKdDhBdG0zdEtkdmV0WUpCNW5yNzJRK3ViSFJRNzJlL2E4bTJSUnQ4aXZucTVmMlRuQ2UvSS9sbG9yV0NQV0M5QWc3akxmMytMUDdWSE93NUJ6SWE0UmtHMFc3KzNXNngvLzc3Lys3eDlyUDNuLzQ1OS9CRC9EM1orNzk1L0haZkNlLytNZm1mKyszdjg4SlA5WWJ2N1BkclBiTDM2KzcveWZRYlE4dnUvK2tmcEovTWQvL1JINmUvK1BmLzR4bnJYMnZVUS8rVWdnbWNtS09mazJJQThPRUozV2s0T2ZSZGs0aVkvanRudnVKZUQyODIzWVp3d1NsRSs0TFFNbHZ0MWhMZy9iWE4wR2RxcEdIU2t2VjBxeE03LzNWSFFZSjhCSVhvWjJ2QU9GWkhodjZUTU8zTlA0WTVpTlA1NWZoY0tuN0RxdDhpaURzdkdhby96SnY3ZVJaM2ZJbmQrVGEvYld3TUtGdSsyMVIwZVNYZWFzZ0J0L3Yzem03RXoyaEpoeTZWS2JpdmR1WFVRNDQ3d04ydGI0L3QraGllL3d6Rjg3NFFGS1hmdjBUWGFuRmxHYnM5R0I3UkVxMk5EVDI5K2J2TGVXdVdvWHFndGdGRGpteWJWTk9sMGY4SHZKbmRkYlY4NCtNSFZ3Umk5MGlwbzd0STluMnI4Q3RYdVlrK2Y0c2xtTTZUMDhpT2dwTWlueFhONnVIRHp2bkNqM3JrMU93TkNJRDVjT2k2ekx0YkR1L1A1T0pid2ZHdHNNcTUycDY0QXl3NEVyZUl3VFVCeDRDMjN6dzNQTXpGdWozZFNaWHIwZnVCM2NjQzNnN3llckZsMTlwNExha2treXhselp3REZicnEyY3hIMmlWZWEzWVY5ZlMvZVZud0NnWE1iV0RiL1g2c1RXZDRFUlJSTVJpY3lOWnl0UmZxSUFFK3d3UmRvSWZaaHZyaHJGMk80WFR1enFTZDNOOVM2NzYwWkR3OW9HMEpIcXB1K1V1Y1B1bDVheHJyd3puWjhXWGhMdnlJa0w2dURndkUwcllZWm1pTG5DdUh3Nlg2aU50NE1rYnNFMW5PbEZWNFdlN0Q0NVRkcW9oZWtlNGxrVVovOGNobjByeGdhaTZrV2dURTcvengya2ZZcFl5Um5hbDU5UlBxMUxxMW90Q295NGhIVlNWM1ZNMCtiOVdKckNNMldqWEdtQTcyOXd4R0xQbUZmL1c1aCtPVER4aXZIYWlwanlGbmxHb0NMTkp1TTNxNmM1UGRuU0lKVVVoOGp6U0ZES1hiRTl0Yk45VDlDS09jN3NYZmhjM3k4N0JsdThGa3hCeHZDaWpzcTMzaGNVbkFham1Ea1BLbmdOMDhRMVR1SnZVQ0V4aGFXYm1XeGZvU3djdTVQZ2JMUHdCMVlyR0V5K2pkUHUybmVtK2ZtbW1rZHNLd3BPNHRiN3JNc1V2T05sNkZqSFlEMDVlZ1pTUGZ0MEROUjRQYmJadW9lT1AwcTlXVGNLak5XZTNZc0Q3OFJpZS9wQllqaGpSR2QzTTdFNzJmVTlaOEs2MC9RWmVUMVRTQlR2a1FwR25id091SHQxUE5SSCtseWhsU0w5M0hPK2J2amFJTDg3a2QvRCtYaFRuWjdHZmNqWXFJclVGaWRlTENscXBWaHRzVFdCRGg1ejFoWnNiaU5tcW0xb1NTcFV1bVpwUlV3bmN6ZmY4OFcxTzBLdEtuUm9qTHl0QXFLTjhMS2drblZ6dmIvWjBBMGpuLzM0WTZsdHdvRjFDckxOY2F5RzI3RFgrZmxqTUtHdUxLU1NkdERCZDZ3T3JLTTFPWE5HQ25XTTZLNDh4NHR4cjV2NWRyQm41M21MeEJCd3RGTDFrejlUeUhwVHlmMkUvQ2p0N0wwZW5lUUZxUUo1eG5YVlhWRU5HUGxaY3lQV2xDTmhCbmx1Vk9WS3o2ZlZjOHJTbzlOV1FOb0t0Yy9Zc3dITlNTZXFndmxIMXdDNElZbks5UHBaVmJQNnFwVkliaWpTQ0dVUnljV0FuTGVTOG9hNXcyMjBla3YwRm55L2ZyQ1ljaGVENVZkUU85V012VEtHNk5DSVYzU2RlRnZHMWhQbjhWelJKL0wxdVlLT2IzUjNYb25qL0ZlbTMvVlpsOTBkSnJuUmd6b3ZicHZlNjhlZ28ydE90K3VqSGJadUc4MUMrMXlsTkZ6Nys3SnBjVU1FUEoxKzA4NmlHWWVVTFN6WW5lTUUzTkpTbUdLbHNrSUR4T0V0dHZYMW85UXZhamdaMWI5V096eFVUU1BybzUwTDA5ei9UQWRVNklDUWVBNjVsK3hNeEovZnlyT2ZBS1VBQ091MjZHS0pQZnhlb2FxSUhjakw0UHpFUnJmdE9jUGRjR0FxcnJvQWgxQnM2MCtPS3J0bGRiSmFuY1BxenZsSlRGSS9Qc01pZ0lrcXhISGZOaFhXelZaOCs5enk3YWZEc0IremN3anRnNEhWWWNxZU85OGVmVHpJcWZGME5RbCsrK3ozRUJOcEdlM0lwOHRIb2FLZEsxeWxZK2dnbVp1SzlWZHppdHlrS3grVE0zYy9temQxdy92RlUrUGlKSlBtcVhEdFI2aG9mZDNGYkR4alNKckZWeFEyQ2oyUEJzb0xoZGRSWkZNR3RWQVB6YzJ4aGFiVXdhVDRzK084cjg5bnZhZUZaZXNmL25NMWNwSHV0LzdDTTJJU2YwaSsxd0cxVFpKSDlMUU1wd1dYS0hERUROUW9vbW9KOXlhb2w4cXk4L1BrQzJvZHQ5UVBTUjNwMjZ3bXZuOFdGRHZiY2plYmZJOXNza0JvTkpFNjBjdlFObjk2enBTcERGTVhOWTVnQXVWUDQvNmFEdFpvQjk5RlJUdHZXZXhPcytjRUNxRFRtZUp6UmM5eDNJM0d6bFliSTZZVXVsd2M3YlIxY0RLbCtQTjA5YTl4OW4wMVNtK2hrYlFZSjlZSnEvRWhySy9pb292WHlHb081SDdrYWwxdmsxVHNkNDYrWG5tMkY0WDJHV0wxM1gzYTEvZXVzejNpSmJuR3ZTbUtFcjMzY3pWaDg2MmZmbDdocFBIVTQ0SVJ5SlQ2eVg2bTV5dFh5b2Rha3A1VlVTc2NhTmxRUjdNM3BtWU9xdnlHbVhvcy9ybWcxay8rdHI4QTE4OFM5RmpaZW1HOWp6OS9MTDhmYmFYei9GYzZPUTcxMXMvWFhoYzdxK2MvaDZrRzZxK2pYckM5ZGM4Q3hqd3JkWDVwcEQ3T1ZhS3NIM1F5eEJRaGpiNWd1VUhjWUdlRS9EZmdUalhqNnUvd2UxQkNIZloxWjY1MHRXbkwxT2VLK2Zmcy84L2V1elVwcXF6cnd2OWxYSzlZRTdEczFhNklmVkZZZ2xKS3Q2ako0ZVlMRGpYRUV0VFppZ283OW4vL0l0L01oTVJTRHBZOTVwaHIxY1dJNkdFcFlwTDVIcC8zZVFUa1dNQW9CSFZIR1luNm53c0J2U3pXYUdFSnlzdFVRUE9GMkJzYmlMS1MzTFp2UitMRHVxR25ucnYwZTJiR0l0RG13dE9lL3YvY1FQcDh0dWo5c0VUajUweEFQK2ozdnR1ejdydS9tYkpKWGFab2Z2Q2tITTFNRktYWmROOE4yM2JCTEp6cTg4bnI3MWY2Yk1RR2xOdjA1aE1KQlF2VHRUeWMxS09LWGtpUmY3TTRLTUJ4ellvb2g5K2VxQTF1c244MisxMTU1Njc1NzhxbjhZcXBVWDMzRnZNS0JFV2VybkVUZUo5aG9LcEZJelNiNWlyWEUvSjZNbzZsUzdGVjRwaG8zVkFaOTJDYk94eDM1NU5pZC8vTzZzbTd3MGpOYXp1dlYySXZIQk1KUkwzcnFocjlBZWZKZGtlTGdzRjFsTitZbXd4cDFWbXZaSXV2VUp3dnBsWktMRTNjWkJQVVNxRnpYcXFsblVqZXBpcloxZHlMbXg3NytDd2FUS3N3Sk5adzBqaituRkowVVRtSFpUMkI1L1BrcFZDWDk5UFQwb3RSeHdFRU5Ka2llcUJhTGtVRnlyUEFKSEd3SjNVamp2R1o5aXlVWDloZmYwQkhMU3R6d1FaVFByVDNiUUZLSVhJR2l2RGozMWkxYUY1V0pLTE0xSXFJMTR4T2tzVzJHZTJoM3YzM1ZoWGMxaktwWFZjWEoyZUJaeUNtTVF1bldBYUtEdlY3NkQ0VkNsQngvNWZ2bzJaSXpub2xVb0V4UU5leDlBTlRPdCtudnc5bG5jY0JvYi9Sd3F1MU1sWGZleDI5Y28ydjlSbllaOGllNE5UVE9QOVBlc255Q1hxWkhXMUhXUklZSS9IdEduaEYzNlE5STB1aldDaDJMUzBMRk9pL1lsOE96QWEzR1d5dTFDRGlLUFU3eG96VkpZSFpZTUhXaDZEVmJVdmJZL3NaOU9VOGw0VCtPNDcvQ1FLc29zK0E4MnN0S3FZR3J2bTNPODVDbzk3T1ZReEo0N1VCYkltaWk2Qm0xOUhqd0R4ZnNQd3dOVUFqSWhQUTZOMldzTzExUk84S0p1WGo3NDBTeWdSMEt4NXVOUUhheEVZUmRjTkFuamV2SVV4QWZWRlFKaDhVRVBGMThCNDB6L21rN2x1c01GYlR6REZSa3VlTDAvbzYxWGdseS94MENXR3huNEF5MnNXa3hOSXh1empXemFlYksrcFVUYzdSd1RhN093ZkgwczNYUmM4L3czcjZLbUc1OXp2b1FPb3JBWmw2NTlnVHdKNE1qUWlmbnpwN0FuaWNtZnpOTmhlSnU5RkJrUzFYY0srek5iWG5vNnJuZk5OdkhHZ3YrclgyT2tPcU52ZXlYUVpEVFdUUG4wT1BYN3lPVmp3MjQ4ZEsvcTgvcDl2L2N5ZkswbytTL2VIdDEvOGVsQ1hMc3JUZmpiSjhCeFNIMUV2NWlIb011eFFsK0lsNjlJbFN0TXh5b2ZheVFBMVN4OUpmeXJ6Yk11am16Q3JlTjFlalBGdnkxYlBveDhyKzF1OW0rRjFzK1FMekhQcnYyNlZmWExQRStlMUwraEZPeDRDclhrSEZvc2lJNmZNNkVHdzYwVHl5emZNVW55WjhuYWtFRlFLdTRpZ3M0WlJHVUVIK3h1c3hsbmlTWXVCQis0aGtOSHZySzhqQ0M2dDErenN1SXpSMjNjWEY2KzJSbUI5MW5JcDdwcGxHKy92bTlUWXBad1BUOWNYUFNUa1VNMFg1ZnBlZEs3K0RSM2l5K3dyZWxkREQyY044d0t3UlFiOXgyWW5Ya1NOdnJVeG55TTRXSDVDWjEyZE1DNlJsR2JGU2lmcjRRaVIrSVJLL0VJbGZpTVQvSlloRUoxWkViemo5TmhvZWVnMFFpNE9DbXgvTmZSVzk4eG9FanFWRFpabk8zaFQ2VnBXOGcwMnFwUjgxS3g3Q2xUVzRvb1dobnFOZ09DbHpHSkVZY09kdFVFUTYwK0V4S1BHMERSaGlhSWMvVzJqR2E1R3Y5bEs0SGxTVGU5aFdIdjJWbkRoV0VQbXJweVdpL0lPMFNnMitzNEl2aWRQRTVlZlBsWk92bm5kRSs2eTdmNXV4YkVVUlJ1cjU2SGNtRFZFQkkzRnl1ajlicGR5c2pUUDJLbDN3S2JsV3J1bEdiY3VUU3pvUW0rczZQSVVlTEwvbnRNNEU0Z2MvVmdTdk0xcDZuZEdlSXBsMHg0eHdYQnZCT2U2ZlBuNFA0Uld0NGtPbGZLTlBOSnZ1UmdUMWllTkdxbG4zQUFSb0F3Umc0MmY1K0E3blg0c0NhbEtWWkpYaXg5Z0pXcUVHVklleThnaG5FY3lkQjZDVitXRkNCK0lOMSt5S1hnZGx0UExDS2llZzdWOGc2NktORjVPWmNqTEpRL1k5UWJzVVBNYVV3emtaRFhxSk4xeFhjT3g5ek10R1ExMzBoNVQ3OUFGN3NSbUM2aVlhTy9JN09ENWh1cVhZZjB5eUg2dnZ4Mm1FWG1ZQ1doQk5yUEpyWTFHVzBXQ1pqQVlvckVleEZaVW5HdSt2OFg2enNkL2FyR0dkWFd1Nkh3MzFJNTlQajFRZHg4eVpTN1RHZDBFMVozSmpSRlg3VHNxOXFKbS9IbUYxZlM1WUVYQ2U0cWZMamJVaHp4SG1mZGVEZ3drenZ5SzJNWCtXa0ZlejdYWXM3Zy9qNkh1di9QcCs5N3I2ZmhOVmszTzgwSml6SlgvRXB4RlhOZDArZkUzWk01VnZudlMwWEdUVktNb0xkSW80bVk5ZUg0U0t2aGV0eCtwRkJhL3JpdkZxYVJIWks2RVFESjhCK1Voek1XNS9rVGpKN21nUjFYQU52U0gyeGFOYTdpSjdKcDhEc3g1NS9Uc1JXd3d4RWFnMEI2eERXTk05QVpybDZ2UzFwUWFod1BJRjRoZkNZNURLc1cyTmlDKzdwbWwyclZ0VHcwZUdiWitqS2wwL2ZkNDYvVFdPSVNQSFBHU2pmdGg1Slp6cEIvQmR3OG55VlJWMjFab0ZGMmpCdjd2OW04bEpZSW9yeHhwQi9ZU3N3MmtaU0NoeUlVWWNMVDJ6bHdScW1ERmsrRWhWc2xxK25wZkp5ZW1mbGorR1BseERqNFg3N1dXMFArTll5OHlZRHIzUjhaQndBMlg2ekUwcUc2SlhyL0VRMnhiYUJ5L2I1YVQvbkkzNjIrWHI2dm1mTFJIb2VkekRrTXAyUnp0Nm9EVUFzVGpsRUNiK3hZbUJNd1hId1h0bk9ObVAxS2lPNXh5aFFTczdlWjY4TC8vbWRyTGxHaFdUSTdWMnN1bHp4SEUzZm1aNEhSenpISTlqTVF4VWZldFlrNjBtZHIzeGJQdVBjZjhDK1p3dWw2L2kvdkQ2L24wL0x2bHY0ZGVydFJmK25CVzhIVmNSalJ3NnRhVmZya0M5NXJYTEFrMUxFUkdFMDVZaTBEaGRjSXFpSSsvcHlDSFV3S1JJY0drKzdVcW9pLzAwRXZVL3B3djl4VUQ2M0JJT2lvbDZta0duQUtjb21GdWlya3hGVFVGS0dTRkxKd1ZyWXRJaXB2S0dhM285VFRHRTZPZDhkY3F2dnhCMWJTNTAvMFNEM3RoWVBOR1lUQWZHZzZCZmtXUFNXSVhxeHJZNVA3ZFJzRG5IcUFINkdUOVc4aHZIMjdJMVV5RXA4c1lkbDBPdS82RTkvMVc4U09WOG9rTEh0UktaMkhqcVN0V1AvakNTb1N0c3lXM1FMS1hQUVZ3eDFOZ1Vha3kxMFplMjFEdTl6V1RnQUNROGM5QXRweE5hcFBmaVM0MVFHWlVjNlo0WkphNHBpdDU4dTV4OGhrZWRyTWZnZWwyeWNpM2dNemlHY0NXQ1d2Zk1hT1BuZVNGK3ovcWl4c2I2RHQwb1NFczZvYmYzTzhtWFA1VVhzM1d3NDk3UlUxRjRWWU5CWlV3WXZXU2g5dmF1cVhjcjFpUDN3NGFLQU1YNGlKb1p2ZGJPazdwVFR6cnY3TTU2YVZ2eXlWTUJJYytqWUxqYUp2YmhsTFhEbk5JWWlEd0h3cC8zSGR1Z0kxNTNmMVZlODVGQy9CZU9YVzB6U3NaOVFEOHM4UnJsV3VxMy9RT3RWY1BhSjZPaHZMZmhmcUIra2dWcTd3UWN2VEJ0U3hCZHJvb09OL2U5MmNWNytXWTlxWHFkbnc4akJjZjV5czc3bElaeHNmNSszQk9ZcG42TFNmVmlEdzIxSS9TalNEK1BNUU9FM21iTmZjOVQ2WGx4MmcwVjArcWt6MGV2d2M3V2ZqU0VIR2RQV0Z6eWlXZkJ3emtJOENiV0lGZFU3ZWhKNThnMnIvWm5DaDJxRnROUW5CNzZwY2J1TmIzak5EQzcyVWhGZTE5Q2VLL2YxaVZyeXA5YTlobHRKelg1eitaMWJMdncwWkNMMGVrRzdqMkViYXJ1T1pJMUs3UXpjQXd6R3FMVW5YM0ZDTC9QOStmODljMVJpVXliaTlTRVk5Y01STC9ROVNwc1lBbVJSOWl0SEd1UzE0bHYxNzdhMVk4L3FhK0JmME1HV2xjYi9hY1huN3R0OWI4dlB3OTRIZEp2KytGWVJzZnJhTCtZL3h3TmpTTk1zekhmalhSalhsUGZ3UFp3RWFPMVczQlJobzRxUWwrTzlzYmczN2JVUy93T09nQUdpL2J0K0I0UnJCOU1teldhK0s3WDhGTDFVOUJ5c24wcXlvanJyNzRzRk94Ym93T3dja24yRXJodis1ZFlsbDZLZlpsVHRXZG9iZExiNkFMUkVIeGFUb2xmSVhFSjVFVW9wUk1KaVNkMW96WjFvTW5jL2plb1d5b0hyNE9TZ0t2empGNFdwNGtxd0I2YUxPK3ZPNzRxNVJxT04rOTlwLy8rWmFaZCtycjRYNVBaS2Z0enRxNnM3WUIyb2RuTjZ1dGVWL1h2aXMvU3FTRnNCd21PQXZMaktnMll1am9OT2I5RGZHWkVRTWs2ZmZub1lkdEcraWNoSUxIaDlTZDhKZzllQjNwZmRGcklPREtXdUpGcXBGN251VTZMcEpwcnQ1Yi85YXBma3lhbkIwN1VtTXJUakU1VGpXcDR2dk9jd3RKUzIxcTNPZ1BBeGRzWDg2bUxRTzBkWEhOU3dYNER1TU1Fa0xydDdMV1cyd2hnQ2N5blRFWFAxSEErY0hSV2dEdkM5anIwVTRwbktIQWxkYzgwRzcwTTltQ3pYa1pFdDRMYUxvS2RPTzlzaWNTMVRiVnpjYTQ2eVVaMWZidWRaNkhEajlWejk4ZTAwcTd0dkRnNkJLYndiZlF5YUdMVEFBZm5TQlhhQmVwOUxDZFZlUi9KYzJ0ME5IQitIYU5PeFhuL0J1L0IrVmNId2ZSdG9Db2JpcFBRcHVLaXhHampxSXVETVZqczJXVDlwV1pId1lCVXc3WE5YWE5LK0o3WER1b05qRmtYb1lGOStOSC9zS2RnSDA1VDluZkM3VTU5ZlJuL1Fmc2tESnZqcC9LNzE1RjN0eWM0cnRzSS9ia2RqbUk2RTEwTDdROVcybjIrNkhHdUg2VG5ISGxtTDMxcnVZZm1KcmJCd0NiQ1lvcURZNHJRRTI4U1Y5VDRnNWxqR3FCUnc4Y1ZsOCtPYU5QUXZWald1Tno1NlhOcVNPdFd0ZjkvZzU0VDZMYnkrMXlmRDlLNXVTYTlva0d3KzB6ZGZqSUQxaExLVkJKNjQwajBXTi84cDNqUURkRUkzUG4zeWhpakFiYm80MTRpZFhldy9UWmhvaEZLYkxPeklHTnNCSG1lbXpOVTlPSTZ4aStlTFJiN2xha1VobDRjUVB6Z0VpMm9rNmNxN3dVMnJMRWUrUVZ1WTNxcW5BNGxVODBwL3MwV1lLRjJ3YXV5UC96T25CYjB3cGdXVmcwN1dpc2NFNDNidUd1VDZXMFRwWTRFR2hwSlhtTWxtTkdDY2VFZTNXNkNkY1ErOGNpd3dLNnFwRUUveUVaREovU0dLTUxQZGxaYjV5RG5pY1NLZ01VTUlkY3Q0d3FTaCtnRjlaK1hiMzN4VjREam03Z2JCU3JLeGhSWDdXK2NhR3loeEpXNngwQjZPamh4RkhtcWtaVTU2WCtQSm5qQmhPRWN2U0hDWjQvYUZUa2lhM3pUNWphSXdaU2gyK3JNREtTSCtMR3JhKzJFbmhxdENiYXNtOVhwUTk5aUNXS01JWVcyeExNNGVaRjFGekFPeitmSjM4RHU1dE4xQzMxdlczcmIySHpPbUZXbVJMTzh5TitIL0l4R1B2dXlBUmFNbkNtS2ZHZXJ2UDU5a2JXemxiU1ByT3dQNHppdkNmN3pRdnZoYjZJbFU4VE5RZkhhVlR4eEMyeElaL3crU2lielFUSWFSSEZlV3llYWhKbGpUZmZBU3JWQmlVZG1PVXAxYlZkQ2tUK2NFRVpkamttbVJYeVVUZjcrOFJHbmYxN0VTSk81bitqa3JMSTEzSmN3WmROYTNhMlRINlBZdFphZndlSlFIRVQ1ZklPR1NhY0NrOU9zbG54MDFBb2Q1aHhMVmpET1BxSkhDSE9MSkVmTXJ6dnFoOUMzWTdVaFAvMjQ1MTlobm92VWxsOWhIeE9NdkoreiswZFptVjJNeExkUXY3SzB4RFpQNUhONHZUY1Rvc1ZsQlZ2SHd0ZSs3WHN1NHo1SDdVVlFrK3prdlhLaUNOR1hSUzgrUjlnT3d1c0wwak5tK3JQMzlnMDlWcjkvdnNsSUdUcHE3eFRjL252UiszcSt2N2ZvYzlycGp1WHNXakpWVGEvcnZFT05KUVRzTTRuUE5vN1pqVmp2dC9qT0tja0pueXZtVW9CZExzZTBKMlF2NlRmbXRWcm82WmRxTU0rZjBkelAyZE1mbzdQUE14OUVlMi80UVIwRCsxdkMrTkhuemhyUFhIS1Z4ZjFFZXpmUTIwdThWSTZjMklFNVBkdDBZSWFWMURPZWxuT3B1Ni9Ra3I4Ni8rcDMwSW5OSkZXd01EeFdiNzJDK1o2clJWQjlxN3grbEY5Ymc5aW16SWJhSkgrOG1GUDRIOUh2ZkpnV2ZEbHZwa3c2T0UrVFJUcys3M3hweWMyb0VBeU5GeU9jYjYzcitrck9COVlMZWUwQnhnZmlIcWIxU1dZd0NONURBR3hLbnJOQVAvUUljMjJ0WmpEczdESDF0VEttck9YZUhwUlk4a2hjbVUyeTdYRXNhR2dxSEJSRTh1S0wxM3JUS1RKRzQ1V3MyRTBZcVg4clcvQy84VHpDY0ZKaWd3WHM3UWE5dTZCQkQzc041dUp6TmxKeWxyZWZ5QVhKY3hRUEpld3NNQWFYTWJQL2ZPMzNZTzdscDNtQnBaMXRqN3dHM2wxc3doVmF4cjdhMjNtYmFYSG15ZnJrdWMwaW16RGR2WlNwUnVXNVpOMDhnVFZaVGsweGZJdDd5VWladE1vbmI3TUwvMzNxQ1BleURkZHJMZGV6RWRmbUp6RzVuNTlrLzcxTlg3Ni9qMU01ZUUyWGJONWxhYzIydTVxOVJSalZXK2JOYzZJaXdma1JvdG5OYTdienZlUTc1cVl1K3pnYk5oL2Rhbys5VHg3RDJOK0V2Zm5lM3QybnNXSUVoMG1ld3lGNncyY1NCZk15UTNQMDUyeEJjVUdNYlhtaHp3eGtsREh2RmJ3ZGZ6YzI1Mys3R2xXOWR2TEgraFRScWM3UFEyN0xZVC9BMzByS1VHT0M2NWdaNjhseWtrMnlIOU5takpZZjdENS9CaUVmK1JpWE4rM0oxN01uWG8wM2hNbnozMFJidVM4c2J5bHBmbURlNU8zRUorYlhmZW13OHhVbjh1TW9mbnNRVzd3clJTY1VvOVExblM3SGMzRnd6U0JscWhZNUxwamlFd2xXdUtnRGxXcHdVaS94UUtteXhMaEplN3U5QkhCbE14a3QxbXZXZzJkek9yUy9kMTVYeE9BWHZXRVpyLy9lZy96QkVXRUdBdlRmeFdPUXN5RTdPOGM4cjBlcUVoTjhQK2x4YzcrUDRoVndYbE53WnZCekJXL0RLY0VuRFkyamw5NlBlYTU5eG5mVVV5L2pYazh5UUl2YjY1QjVFc3JzbmJIWHh2RXR2Q3VMWjU4M0l6TU0vVFJrY2UzUlVSZTcwZkQ4dllnM2VtdG45aHorbkQxdk5JbGNWMHY5NVovRDA5SlZsZXlWdm8vV0JuZmFhVnRYKzhYZlVhb0w1bWZVbXZDdko3Vm5pY1ZHZlQvazc0WGM4eHJ1a2VIellLMzZnOTZvNzIrNDc5aG9xZno5ejc2OHRhM0pscjYzcU5mMTExZGl6bktzeURHNnZ4TVZWc0NZcnNpTXhYUVpTR0ZVektHeDNqakJvaEFlTmJUK3dkbnZHL1VZMGtObHVJbWl4dFQ4Mlc3eWVoVjV2bEJmQ28rZWFzdy8vTDF2eCt6NUY3L3Z1ZmZ6aG0zQjUzaEIxaTcvSFpmN29KSzluZFc2bDlWTTY0YUVFdEp6SnI3eG8zKzRNbGZOdUhoSVBTM2tzU2krOUozWnBWODVadytQUzJUOFBYMzh1VzRVbks3dXdiemZEUmhTVlJmOWpRWjhWM2FNWXFMV0NKeFhyQllJOVE4djFuZmVOVHgyZzlrRTJ6VFcrTG5jN0xsY3FiYzVxZ0Z6cDF5OWJUUVg5Y1dQU1A2NWlMajRVdVZWeXA2S0dHd2xheFVxWkR0V2svY2h6d2JNV0VqbVhZc1pEcTYzQmR4RlhrZUhYSFJHN1h2MVhFSWpadGpRSDhwNzE3eXFibkFQUHhUeEVlYVVWMmorMEJ0aCtVN1YrbzBvUHdYaE8yTTFYaVE1bHRZTjFKRHh0ZUc5eU5VemRNQ1V3eHlXOVp5TUJyU2ZWS0ZHYVZ1RUQ4Q1dlcW1qb2pXK0RvN3hjSnpvcXFoTHNibTU3YUUxb2hEbnNMYWxiNEVESllZNkhmN3VYemhtZi92c0hJMnFoNzZxckZ6enZLdmpscm1LZzVlVWsyMXFPdzk0UFhOOE1Za2hjc3krbG5IUGdleW5XMG9UNWUvRHRwLzZJSmdMWE5NOEJmYnptNG5BRG5ocTlkeGxHd3h5bTdwR1U1d3crTHpXZUVEb0JYTEtsY0hXUzZFZWtOWHp0cFg1VndKVHFLM1pWZmN4bS9YVDhuaTg4T0dQVWNWa1dMT1dlM09lWTlSS3lwTHNuTEl6VGZ3L1VmbWx5aStuSmNNd1ZlY1V1UjlNZ1d2NEFmdnY0OXdodlY4RjJ3cVVPb0Fqa25jVVcwVTV6SUFYYUVVNU8zY2ZZNXFnbmllajFCK0czR0RrbU9kRGNiNFdFRk15UlNvWGFoVmg1S25pRFBib0pUL3JKemlzNmpnNVAxZmZicUd3Y2VlMUF6TmExejNuMWhpUFp2a3lGOWNEMTNiTnZWWnp1ZDJEejJ0c0V6dmF5VldWMW5NejlWajdYdXFyWWVodEpzVGZjdWVkS1FrNXBwTEMzUFZLem9Bbmsvb21WMVVrWnlaM0lUZFF2d01HaHVYY0R2U0ZUaVZ1Q2paYmplTUhUNDNlMzJhUWR5WEV0L2NrMGc4bStXdU5uOE01ODVmOStMSWZYL2Fqb2Yzd1l4UzM3UDNPSE5QbXNMcDNZS1pyK20xd1hjSkp5bkdQUWorWjVDVmNYU1hQM1lpQzhYaTI2QTdHUWxlZUx4YkpZOVMvdWZOdS9VM1Z2Mk1VTzVZV2VUSDB2dzgyY0hRQ2h5UThYL1kzaDFOZ0pEZ0lzQ0ZwanJXcW15dVViSUxUdk1qL3VOa2piUFBFdXJuS3h2dDRhSVN1aEpKNXgybmR1NnZ2UjNIWFhoSGRoMnQ1TDQ1aGNlNDBFNklmUnIvM1k3b1FsWEdmcVV0Q2J5ZlBNd3VjeDJJWldEcStidUoxL0J4Zmg2OUZab1BRazIyS0owOWQ1SGduZXladnNaMnY5Vzlxa05xbUVaRmVScDdyc3Y3U0d2c0Ftdk1DcDVNWG94M2xOYW1KM2ZHMXVsSGQzRml0a2w3Ny9WeXZyTVcvN3dGWTM5L0NyVnZ3NTlLOEhPcWlPM2pHRjZxR2p0a0ZWU3dubi92RDU4blkzVkNjWkwrL1QxUk1EZVFEem85eCtpakpXd1AxdktZK1A4Y3p0WjNqTDNCUXBmNEh4MGtrTitxcHRjQ0lCU2FTVzJORmhpaWFXaHhPaENwSFhuQWQ4MHBpU3kvK1hsYlNxdkZmN0huVGVtenNTZWU5MXdsdTQwVHZVTlpxdVZZdFZkbHU3WEd5Vmd1b0V6cVJUM2lpNVhJZmxlWUVuZW5IUHU2MDF1OWpXd1E5QnB3ejVIWDVHcHZVWHJHd1JjM2ttdUpheXozM3UxWGJhQzk2NThWUmh2ZndvM3ZXYldJbHdQdDBXdTRySmY4Y2R5NnBPaG5SQWVCVWtaWEVpM3NDNitXK3hVcmtiWXcwTUFXaWE4SFVNNjM4bW5Ycmh1UEtqcXRHTUVPVnE5YjI1UTdVVEpseVp2L3A4L3VwV3BrNHJ3MHlPMW5USTdpdWcwSGVzOEo1SVg1V0xmelhEdnNnNEs0bzZSSGM3SlVzU0I5YzRiRWJkU3JQT0Q0RXpxYTNHZW50Zm1rRy9NV2FBUmQ5aGhaOGh1WCtScmtXbk9kOFB0UGsrTURCaDJOTEl4dFg5TmU4Zk1ienZLK3JCZCtoNkZ6TnQ4ci92bUUwcDZxOEJTWnBxQjJER0NWay9wVEUxamp1ZDlRb0lUM0hYc3g0NWRsYXNETUNHa3REN2VpcFp4S2pXd2JsQk5TT3dFOXZCbVRXbCt1bGpsUjlhNXZkalZQSmp5dUhYRjNvdG84Y05zOUY3UTFLSFBVY09RTjlhMXVhZ0JyTkhGNVgwQTdNN3RwVDBYb3FoZGlHWGxPUzUrYmlTdjNGTUZDVnZTZlYxM2g4TlVyODlPbUJLdGY2MGR2b29tZWl0TFkyVnNuOWRaTkxoc2VxRitxWjBsbjBPOFoxL3RFUGN4K0tRSE8xRCtkdjNNOTFJUFp2cEdaQ01BSEF5VXo5anhRSjFmd0JiZmxtbXM0bmxUaldCRC91N1QwVnBlMXJzU1c5U3E0V0ZSejkrTEQzSkdYTjlwTy9RY0FMQlhoNEZhVzJaUno5VmQxK2FWTzdnWnJ5QWZCS3Y2SFdPT3FUR3U5dnVuWlN5MXY5eVd0VEx1cjZOV3paTTI2cUpKNXJQVXBSNHRUa2JmV3E0NnlteTlYb0gxaXpwUnhXKzJzMjg1SDlkcExUR0tsdGRqTmFyMXk0RGZiQngzTUlhdFlMUDFZU2JGUHdmWEpZWHByYjRMUGtSRjZzSkxhMGdIbFozbS9XbnkyU0I5aGtSclltRHI4dnYybFpyeXJ3aVk5OEprMzZJSzFtMlV2clhsZXYrMWhUTHNjN29LVVlnRDRubTVFMjZMODEwRlNrbU5QRVVaSGdXTnFCekliVjh1dTFXZmZVTVpYMVc5TTFxdVRxTFYwenE5TjNhbitmcEE4M2YvZ3p6VEU2UDVyYjFoYnpINDM2V2tLSlY3VHFmVFU5cmNQRkhuMnRzTXZrMmRmVmhpdHpZbjV2S0trZks5M3IrVkV2WWRyS3Q3R0hkVDNrYS9pdTRyb0Z2MDhYZU1tQmszczRvYjJCWGdMekJ4MFo1cUdMdWtlT3VhemFleG5OVytqY1c1U05Cc3AwTnBObmhYN2c3ZlBRdkM5TTFQYlJVQXU5amI0cmRKTGIyNW5hUGsyRnYvcWcvaysxQklMTG12cEtGbmdmaGVObVo2TWR2Wmw4OUlBL2gybFp3anh1NG5XTXJXT05rbHJmcEJoYndyMFFIZ1BBNU1Qc3dOYko1NWh3TG9WU2J4aEJYY1V1N3dHUzM1blRaTlNYTmZLOEZKNDc1WmNYOXpyZWl1ZzFrcjRhNDRoZnNMa1l2bjRvTHdickplRnI0djBsMGRLbFBLVlE5NjNEQjdTdnA3Yk5zUXFzL0cvWkx3eTdQcU02d21vb2VxWUNYQkMyU2RhQXU0Y2xxWlhobkpQdzB6Z1dQcHZuYktRcUs1aDlKT3RiMmtQaitqeHRRZmhDUUV1WXpWbUNMc2JiTExmRmRmN3hvblkxU2ZYTWZucWdyenJhUkpzL2NnWkI1TVVvYmFKM2VQZHprVFNpTVdjYVE4YkJrWE4wQUQ0QUpRSGptQ2pyc1cvSzc3L0VJdWZubk5Sc0FaK3RBWloxTkVTbk9sNEVVdjl4am1XT3NkUFNOZTNsT0M0MGljZHhhWTJJN21JSHBUN29aNSs3bzVjQnpyOVh1VzR1cDRWZjhpdmk0Y21hZFcrdFBWejN4K3gwN2ZlUk9JeHhXSEk2OHhYUGlzeUlnMzRhOFNrY2IxYU80d2NicVBKMTlnajA5cjFZYjJNdkt2VlkydWl5dE5KbjRlSWoyOUx2cVZYVmFqRnhzU0twNTJHZnZZSFpzcE1mOXpaK3JCendHcmptWk9uU09XbVk4OFJyRWh1VTQ3ZTd5VEVYOUZyZzg1bUd1TlNsK0pHbmpaL21QbzN6ZXczMnNTS25ubVNJdGdTYTkxQnY4bFgwN3ByT3prNUwzMEhXRnJnUmxXNnV5UTljUG5pZkFGYVA2SzdqZlE1WWZqR3l6ZTdPaTRPTTlrMllOanJNcE5YaGVrWVVreEJJWVVReENaeldjNDU1Qi81OXZJYWdzNjBPbGs0SGhkajJCaXJDOTRUOVhDUGY3TXh5M2ZoQys1L3djZkU2Nm5sKzF0eW1zeGs4c08yNWZydGppcWRndUc1cDB3ZW55WHN0TitUT1czUHp2M1Y2a2VYNVgzbU1kcFRUay8wYitoWi9qbDkyd1d0VWZxMld3NlZsWG50N0pxcHVaaVhYQzg4NUhIZ2JPdTZUMkEzYkt6VFVSR3l2alZqWis5SmlQMUp5L3NxNlp4RjVHM1NvdTdmeDdIbEZ2bU5VVzJjYXJaM1FHK3JScVBhYU12TGlRK0oxZ3VUaFdKcldhdzJ4RzhIMWxtTFVLQmtOOU5BejBYNHE1Umk4bmJlU1kwLzZuamhXR0hxV3ZIZG0zWGRQRW81VFNUazQ1dm1sQ1FiMUE0ZGZwWjdDWlYvdWFWdm1JeEp2OWVXMlZ2K2loMmZlbW45Zi8zT2Nydi94MmcrOTZVeDA4OCtnL2FIMC8ya1g5RlJOWVhBd2kxbjYzY1BPVElNZU1hbEIzcWk5VmVYYlJjeGJsMnRuVmJNYTQ1bk00cHFxOThCZXJNRDIxZk1ITnNXeGZwd3pCanpmMkJSRHZ5LytjcXdvcStpM1Y5eG5yUzdCd2I2S3l3QU85bTQ3cmJoMXp1T0hjMGdYZU9hdjZNV1IzaXZqQXdSL1NqR0VyNVY0V3FvMUI5aHgxY0g1emUxYWF1T1pOL0F6QjMvWUZrZVVmNDduL0FXdVpNTEJBTHpNQ2VFNExONUw4VUY0NzZWQlBVY1g4eG1udDFsVDNGV1VCQTAxTGVyalVmbWRhZkMxMWc5aTJuMk1TNXhxNDNocVQzUUd3TGtsT1VnZWpnWUY1MTBnaFVlWURUREZ5dlBOMVlaM0Rtajh5eHRMTWtUUGVuNE1YbHF0d2R4ZjBkOHcraGR6RkVOU1Z3SCtPUnhUY2JNVURKdVNZNUVIdTZPOW1TU1AwaHhvVXBmNHVKKzVXa0tCbXdrRDREOGt1aFJPck95OElVb2JhaTNWMTJyVkVQUXMydUdzNUMzaFpJeXkwVURmT3FiK0MrTGVQdkFzbjN5b2Y1eVdVM3htVFBMdlJTZllCYXEraGR5bFhoOUJwUnFmRDhMZTZ6dWNmN2JsakhhTG5nVmZIenRoMitmTTVKVmpCcUczK3BkaE1UT3ZnMUpiUXZVY3A3ZDZNM1NPWWhFanliWDB2R1pBN0NqSGZWcncyZUNjS21GYWpUWFBNT2Rqb3ZaMjc1aksydWU1VDZUenVvVVdRUXZ1SUNWMUpDUzBmTjRMMjlJMlRnblRXK0pWb1hna0xiSWx0QXNLWFRyaVE1ZmJCK0VBQ0o2dHZwZitHMmVVVytRME5CNWtXbisxdGJ0bU04dnN1b1VtWDIyZTNuNzJLcjVualJjeGlybCtnZUNxVWVyMHhaTnRhUUxnWkhKc1NFRDRMVHJHMFlQWkdOWTNPVFdhVWNQblk2YWlQWHlXOWdHaE4wcStsK2VLWU9kc0Q1d2FnNE0yWDArUDg3V2lHM1hZblBaWWlVWjU0WjF6R3pVOXQwYVkxenhXdXMxZkZhMXZhMThTdjFhaGpRbCtwT0x2NUJtanduYmVmcThSK25FUTFlVXJWWGdQT00rTDg5SHY2SnJSWENzV3RLVG5haS96aFdqQVkraG9qU3V2OVkxajVkMlcwQ2tZZ0IyY2VCMDl5L256cEhCblM3ZjU0dWtjMHByajM2SDF6aWdKVEpTTlA2VWR6SGdPVWFWZS9oWE40SnkvZDE3R0c1YzBzT3pDWjRXTUMyWmNjUFhlMWgva2VVN0l6RWJCUDJ4TlBzUFZ3dlBCTk5aVE5VcjNFNVg4MVlVZU1NKzVrUHVQVDg4QXRjRWVYY2xmUVA5R3liVWNpcnhXamVKcnY4VWxQSkNYYzg0UGl1bUx2ZE9XNHpqZkE3TVAyc3dGMS9sdHJibWFISXowaVYyWUU4TTVPY0U1QVRacXVHYWMwY1U5SUFSNUV0djNhSUZ0UUMrbXZFdDV6dmpBZU9iZGs4NHdrL0pZdndFWTI5L2dqd2hIaXkzMUt1Y2U3cjkyOUI0Z1RmVFUrbHIySGRkdWlCLzlhQ3RtSk44dm43RWlya3RnVG11ajBWeGZ4MmVMelgxR1RUQ1p0SjZRUERxT2F6cjMzekxPYWNEemU5ZDFjWndZZWlaZzI1bzhmK3gvU004MlZ2YUxsbndMOTNBZFhNbjFReDlxSlFaZzBRbG5GdUc3ekxYUklEZldvd0IvSmc1eWJpbWZ6ZmZWOFRiVHZJZHdlUkUrTGE4VFJQN3F4R2xTUWIvclQ0NUg4K2pWMUd2YTFJZDUzeGFBM3R1b0FWNzdvM2FJSC9jazZEbVNIdnZPN2hDc3FyMUJPdyt2endvMDNPQ2MwVDRmeFd1ZGQzWThlZmo1S0g2UE52RWtQZlRVeGVkKzE3cEdPNVU5KzJJZDkwM3NBL2VjMTg1TUhQeUczQ1Y3czNUQk1jWGJzWEsxdmx6WDd4aVJ0eWpGekFTSFF2VEM2UFdGaTc3OXFUWld2cHpEWWZFTXhiS2tRWXl5OFdOenJxYVlkNHBSWDlTOGgvQ1pQNFNyZ1l1emNHenk0ekV6M251dm93dnQ1NVJ4Ym1WY3pOZ0NWMFBzZFJEbGFNaG4xRTZCcWUxZFM5OENMcENMdld2MlplS2w4dDZUdWh2SEFnMm9uVjhSZS8vMjJkdEtyYTJiZFd2Z3FRVk9XTUx2MW5IVjcwdXZFeVNVUjdScGphOUJ6YWxlWnlySEZ4T2UzZGRIMUppYXJ4L2pkMEkxZHFaRmpaN0gwTGZrVTJpR3Y0ZCtQRmRUZWxCdjRZc1RxSzR2OFdtdFUvWTN1NmhIUjI5cWxGRU1xdVJKWjVIcENKTStjSk96ODl5OFZ0dzJGMVNWckVuczJ0SzNSMjlET2ZSaWdzbTlKLzh4clBCa205MjFiV3A3cXRWTWVGRndmbTBCanB0cFN1UnJieE10MFVaKzNWUFB4NkF6V1FaeGJ4OVFYaE12bFRkKzNPdTA4TzByVCtvQnoyMWRyT05hdTd2V1lTRkYzMHJ6eXVUL1M3UFluZ216WlZuUVovdHJVWERDRGg4Y3d6YkRzVkE5Z2VoYm85NWFiUzd3T0k2Z1ViK1lUVzVwQzF2TU9aZjZWS2x0UGhFdTlXV2RIdEhWbXRFRGJGc2pib25hK2JlNi9yaE41aTRPSHJaMXM5UFNIYUtEYlQ0ZHlGeWdzdktncG9rT25xbWt0M21aR3p6SDI3enFuOU5yYktiRmVMcW1SL2tZWFVZNTlEdDZ4K3RvNjZzOVlMWXZvQzdjUFYzWHhiekEwUFB6MUlBUkNyRmRobDQreGRMeTJPR2J0blBCYVhoNmdDbEhUT2VSMktVWVpZRjV2cTFWMmhCTDNnaUhRL3RDamRlYzRTT0d1dWlaWXVqSDBiY3lEd3F0Nld3b0J5ckhid0hjOFNUZklETWV0MmZWVm83cEhIMU96NFB3VHdFM1UySkwwZDc1eko0djh0REcvWVlGNDFsQ09lYVc2aGNhV2NFUldPYUI1My83YUJpRS9tMDdXdkRqa1I3VVg2UEgyZHpPdjN1U2VQSlVKRGltVWNmdDlEdHhJWS9Sdk9SckdEaUh1OTJmWUQyR3JTZWQxMzVOUFNxUUNNZGowSmNGMnp5d09BajJTUUNhYUpIdzFYdjQ2ajE4OVI2K2VnOWZ2WWV2M3NOWDcrR3I5L0RYOVI1UURULzlkYzFnN3BsRXdKVmNjRXd5cmNROW1jWFFRV09aMDBFN09zc0c5VXIxak9QZUxDaDRHWWk5Z2psMGZmdkFlSWx4aE41elR2djBzMFgrT0dEWWtzR1M0bC9ZOVJudTZJVHR0SVBQOXFrUmR4U2RlUVZOOU1mNzg2R2VQRHd1QWk0SnRIZk5icFBZcU5VTXlSMThhUzNPSHVVdnJlbXg0RFdyMFNpQzNoVFVhQjVUbTBzZFV3R081ZmE5QmZJNTdyekNlamhnTzZlVUMrTUVQdE14enhuVHphSWNHWTNQS3EybE1jN2hwUzMxRHA0WlVXNGppakZrL0xLWCtmNE1jSVk3ZUswdWx6SzdsTnZqUWYwYXNQMmcxZmhYYWZnMnYxWWovc2dybXNEc2M2dlRjc0YrSCtYZDVQUGRvbyt5WUhYK1puaHRPZ2RIK1JISnJGakJZVjdVUDJyejJyOVFvN2ZKV1J1aXpER05mZ3M5WGVSTGFEM2RySmN3MjhqNE4xUmw3YWc5d3AwWVR3c05HeXZYREZqaEdNNU5tZVlBUEt2WEJyRWF6aytPM3FxWGVCMGo4bFBvNFcxd3JoOUlTbmNzbmZmZXJUaXVubmVwSVE5ekRROVUxVHBYL3EyVjNtMVpNNWJZTmVBZkhLbWk2SGR5cm9MQlBKb3NQVlZaT2VhSjFCMnQ2ZEl6ZTFuUWZ4WW1mZm5keGZ2RzFDRS96R05wd2x2OWtaK0w0c0R0bWJ4M0xPUGozT2dITFg0azJLWVJCdW9nSVZ6UDNZTnRHZGdlWjYvOTRBMW1xS1B5RFBaYjlyeWZaR0h2UWw4ODErZG5OZmtmSzFud040aldBbVN3dTFUM3QveTZxUlZ6R0h3c3hEZ0NzdTN5clNPOC92SC8vdVAvL3JGeDQ3Yy8vdnNQLzFldy84Zis3ZGR4NWI4Vi8valB6SDNiSEg0bDhYK3V0di9mcjdkZ3RWOXQ5Z2QzZy8rVXVuSDB4My84RWJnSDk0Ly8vbU04RXc3OVdEbTVLTWN4NC8xeWNrM0FIU1JnbXphVHhNM0NiQnhIeDNISFB2ZGowUHI1TmhyUStSRlU5TGNORmNXdTJhVWFEN3VDMndiT3FVejBLQy8zU2JrdWYzQWtsSXhqbUVkZUJXYTBCMzVrK0c3dUhvZjJhZncreXNidno2ODV2K2NLMnpOajUwc0ZwNHVmZGprZTJ1NDMyMFJKZ0ovOXJMdnpUanVZSTRCenBnYXAxMEduSHlYZTJzdjNiM1BkS25ZMmJVa1JIRE00K2pGZmR4QjR2bmI2RyttYUtWcmtxRkUySXh5WUJSK2NldDc1SFdNTUhLZ1FDeGc3WHloK3h4emJMSG9HZmZVcytyR3l2L3A3VDJ6dlJZblRRWHZiR24wRGJSODF5dHpTZDhxWkxmVWc3NEJaQTBzLzJhWk8rdTVEdHM1ZCtqdUZENW8vMEkrd3RCZlNYKzNtNnpHZXlmLzBwVjZ5d00vNFpic2NiMWl0dmN0ajRZbXVjeDV2NWM5UDl5U2pxSm5kOERrVjMwRm1IejllZDNyeCtnMzdLU3pkalg3MElqa0V6aEtPMXlqbjJycHl6NnhQMlBxK1M1eExPbzRiQzM0RFN4ZHNVenpsMXlTNTVyZlJvSFFQN0hjQWZ4bTFJK3krcEltcDdIMDFEQ2U1UGRLM2ppbUdoVitCZWJCa2ltUU52ZXR6V3dvanp4eVUvUFkxRFlPTC9jdDZuV1RQcG5uZVg0cTdLMmN5MUxMOStXRExtL0lZRFpUcHJMZ092bmRzaTNLTmxqeEdpOUdhNnFBY2JKNURrT2ZuVWhrWFFjNTNUdlh1cnZsc2VVNStNL1pMK3Ricm9MMUR1Si94YTZ6bnRmSGk2QnZvRDlQblVKbzF4WGt6MVBnZ1R3SzhGK01Lb1B3SHI5YzVkdFk0NW9LNndXaUlFcWdyU2tIaVdqdWUxK2hxRGpRM2lSNi9GenZISHl0NUd3eU5rNTl0ajJNcDJBWDk3cThmd3duUm1zRDVnWVVTMXpLNlk0bllhdGZVUk1LRDMxczdsaE41L1Y3bW12NkJ4cFlDdmgvUTZaR1VrenNUeVZxWVhXTDMwKzdCNmV1OHIzdHRWNys2eFJYZGxLOU5CanRMT0FnSCtYZmszQXlsZlZCd0VTN1dhSTc2L0t3azQ0WEt0UkJUeDRLL1k5dC92UzZsRUM0MGY4UDRxS0xFaVZIS3VBQW9YeVBWbU9tdW1iWU03YzN1WGV5UFNLeHdBRjZBWElzRWVwakhxOTg1eUhXZ1Y4NU1GbjJWOUt1dnYvZVNDK2ZxZnRmcHpGYml4TisvamRSUUNJWnk5bVAxL2VoSWtUQ085MDkrMnQxNWFlL2RrOFJEZ09PQjRmcEk5UUYyOWdhQnh2TllNcUlnUnZ0eFI5ODVxVWo3bmFBWklQcng0bWhiOG01czR2M21RTTBRKzZOeExLNUhIV3hmVVRZMnNVKzlGdnRWNXlwY3JQZXRWVXdNOGIwYzJWZjZDOWpXMkJiYUJ5OGtSbXVpQllQdDZJTE10SEZ6ZmlpRCtrZVo0elM4WW5mdjFKdlgzeDFMRm94OE5uUFN1SDlleFgwNC9YamRwYWNpZ1hEeVg1dXhYQkJ0VkxVbnN2ayt3b0dZODRQaXp6TC9pMjNjeWV0b1JKczVKWGhwVXEvb1JvR0VjZzJLUXZ1ZnhHa1Z2RHpjVEdsZWgxN2Fsbnp5Q1BmTTBZdlBYYVlmQ0xtSTJzdHVhakNvWXZnMjRMakwzaGZaWjdUdllRYTkrY3hzQmErZkxNTzErbVc5TW9yakpueXRWM0NxSEtjQ0g3ZHRJSS9OWjhpSnhpMzBhQVppNUpybm5TOGhPTWZqL3NmdmdYbng2YmFXVDNxOGtyL1o1bUxweFFnMGNYR3M2Sm9PM3ROTDE1cCtGbGRScndYUStGbGU1YUVyZUxtVS9XRWMzK0xobXY1Vk9rc1ZYUC9OTkphcWErNHQ3VVN1R1ljU3dMSkNUeDNIUTRib1FlMlQxbldIaklzUjRvMmR0MEZIYkFlUW9FeUsraEgyelVYUDBEV0RCUHNsaC9Eb2hIVGZRMTJIeDAxRDdqRjdXczZsN3I0Q3Z6VEZOc2JwYUpFdkZQeERmZ2VkZkxXWEJzT0g3RVc4ZGdMaGtHOWZPelJVQkRocW5rL1Z6eWJmeG1tdmp4YjYyRUJUb2tOUWZ1MjRHQ2lMV2Y5cGFaakt1MXVuOFZmVUNpbkhzSUgzMnp1Ty9kNkl6dFV1NkorV3Z2UzlWRHV6SlNYQnNURFIxSzZwTFY2Y04zMCtTQitDWCs4L0w5LzY0cS9BMUNJLzdrWUJqaGtzSi9UVWFFM1dySnZWejNMUXZHKytYWG9XOUxnWXgzRTJTV1cwV09jYTMrRkkxVVJiT2tSQnpsZjJ0UFE2eEViamZZZnRSTjE2K3h1MGg5OG1vYjJ6S3RlZzZITUVuci9wVEhRWmI5ODQ2b1ZqYXllUEViVTdxK1hSVElYRXlzVHk2K242bitQcysxcExiMk1PdUppejVZd05TcHloZkhSQkl5SHZYOEQ2NVAxR1paTFJXQ0R5VjB3VDFJaWNXQkc5WVIwM0tIQzhIMnhyZC9SVzhueFNxWVYweVQyNk9FOGVncUZyWGZ1czRpYjhWcXAvbWs5TGQyZ0lQcGwxSWJrWXY3OUluUFNPYlQzSm81UTkrT0lHT0puUlVCRWRTK3ZXNmN3RTVobDhqbU9lNDNFc2hvR3FieDFyc3RYRUxzME52OFArczliUC94aWwzNWZXYkw4ZGk0ZTM2Y3YzOTVFaS9QTjFYcjIzL0JnSkxBZXM2NDNSUGZGdDlESTVWYzZDWE91aldRYk5GNGhOZE5WZWgvWkF3SmZ4Y1EzdCsxN1Q0cXpCWm9EdFc5dFdsSTM2NGZvVllrZ1V1WjNKOG5YbzcwaHNLbUxmdGZYVDU2MDNxOGF0WC9DRVNuOTMrM2VoOVFYck1PN0xIY2RFdjJpdjQrQkpYY0VkVHZham9TNlMyTHArRm1XU3lldHgvL2twZ0dzOFM5NzBmbnRwWm9QRER5UjZoQk4xNXpuRDRHRE5pdnI4TlJ5TUxZV1JNNFJyVnZ0aTB3a0Q4eXo4V0QyZlJpK1Q1ZXZxK1oramZsdCtNeGIzNURXMGR6L3VKU01WUFVIOW9VUHFXTlMveEs3bFJJeVQyVTlQUzllc3dRRXBhREZ0WlNjSDZZL252N21kYkxsR2VUK3VIci9SOERsZTZ4MHBBdDQzZnJyY1dOSCs4UHIrZlQvR3NmNTZjREJKdlAvcnRmLzh5MHlGZi81TVQ4ZVMvNTd0ZDIrWjBkUDYvcTVpRGkreU8xb1VERWdOdUpWZnJwcXZLUEhnR1Q5SVQ0NXljYXFEZkw0UStKRXBwb3QvRCtpQ3pSanZQdndkT0doSEE4VmFpRDE1S3VqS1F0VC9uQW5Jc1lETENYRFlNaEwxUHhjQ2VsbXMwY0lTbEplcGdPWUxzVGMyRU9XRHFlUFZ6Mk9xOC81dFJxKzNSc1Bab3ZkalhGeC92aENpbi9Pb3Q1Z0xCMlcrb2pHWk5FanNqaVpVNVpna1ZxRnIzbi82WDZPNTZwVHppZGZiYzJ4a1g4dy9yZEZhNHIxdG5GOU9ML2h5OGIzNGJBNGc1L3dsM01RakZZWFk5MUNNekk1aVdYWWU2YmRrdHprOG0yS2Q1SU5yZG5lZWhRN1lGOVRrMlR0dlkwU09kQjBQU05ialJsMnljaTNnTXppRytNVjRtMXd6eUhVMkNEZHd1Y2FXOXgxaTFHazYvdzc1OHV4VGVYR2pPVkZIUlh1SHhDZFRUenJ2N003NjlucmtmbGdlRUh6RzRoRTFzMEdPOVlqa282ZEc3Mjh6T2ZTSDhwN3c5dkxhUjBWdEUrcjM1TjdaekRwN0RxQzE3d0hHcENlNHdIbGNXdk1sSXY1clJqUjVudmFVeHdHdmtjUnNVdTFNUDE1NzgybnBxK2NRYXExbWQwM21nZVdNelN2azJoeW1jT3NaVlhJY2pHYzE2OXdYbG9zWUNiWVpmWXBQamx2LzFPc1lUSmU3QmJkY3NZZjh1Q2N3VHRpUkdoNDkxY2l3bjNtYjhaaWUwdk1pTVlVYWhoVTR2dzd0ODlGcnNMTjFXZ2FRNDV4Z2ZyWGdPamVPMkRaNXc5dWFBVGtIZk53N2Vpb0tyODdIY253UXplZFNpOC9rNXdESDdoKzRMM0lPV2RIYlRBakcwQXEyanFWOVdyKzg1RFBhY2tUd241M2xkZXl3OE5FRmJ6YlZYK2MxV1d1ZUk1M0JVWldzaUdIV3k4RFNkbDh4d3Uvei9UblBRL01laDU1ekVjS01xck56T2lndDVsWUxHMGh4ZS9EczhQT3hJZi9JNjhTdnQrZXdXdFdQUDZrcHdPbHZDNzNFRzY1YjF0cytmQjR3T25BdUJ0MG9JQnJSekgrQ0ZwYk4rZTZGcUV6cTVyejhWWTdwb0QwNVplMlowSmNqdlRIU28zdm50TUQzOURXK1J3VHI5eFlyVVNOOGFRTTlVN3NqaTIyNU9oY0t4MWsvMEtkb2huMjVpT1BCbzdPU1lVN2hjb2JVNjR5d0wxdTdkWFVMWGtOc0pmZUpYeUZ4Q2RnVWkvS2JxdDJqRnkvYTFJSE8rcjlCM2RJMnhTUDJlVnlkWjZuUG4wOGU4Tlk4cC9mWEhaKzJGeldjdzgvT21mNzc0STBqK3JxMVA0OWY5TjVyZFcwSCtJTzhFcTZ0OGY1UitNOHkvYTU4M2h2bnh6aGZWbnRab0FhcGczUmp6czg1MTgxckRjajV4V2NHbnk5eXpWNENzVHpzSGNwenJLTDFHTTZrZUNTOUw2SU41YWc5N0E5Qm44dkIvdmk1bGxlamNnKzZsaEY1RFhqZ3kzN056aDZwUFcxYm9RYjVYYlpkNnUrTmVxV2h2OUhDdDJtck0wRDBjNndjSnkxNGtyaXpiOCt1RjdxSk5ldnowVjd6bUZSdVBuQ0REamJNbGZkaTZPZXE1NTB0S1JuRE0rUzRrdHBuT2xsTzZHeklaSVZ6MTl4MkVleUVHcjNiRGJUMUxuZ3Bza2xkMzA2TkRvRXBmQnU5ckx2VmRvM1RRbXcwWjFNL0w4Um1LMXVlNVZvTnhIaytzMW5vN3RMNVVNYUhrVGlXZi91ODR4aCtKdTl0ZkRaTW1PY1FiTk9uT0lub0JjMU9WMlk2eWJPekw3NkxhbFRDN0hvZGR4aDN6UmZTZnpBaVN6Q1VjWVFXeGtwNCtyQ25TQzNrSmY5N24vR01ZVjlmeG4vUVBnbW4zVXMwbXB4V3NXLzF2TmhISE1WT0hxTmRZS2JpbitPMWZOSGpuRDVrYnNjejBjSHJhTjJXZTBqSE50amZyRGt1R2pIeVRPaUpONGtyYXVyMkJPdDFFVmRjUHJ1WTdoZllpODRsbC9xTE5uUm5yV3IvZi8rZTAxRGZ2WUdPTmR2bnorSmtydWt1aVRNRVExcC9wbTUveHZ2S3pBaFc1MVhaSnhiYXM3NzVQMHhCSENKRkxNMTMzSWN0K3JDWFNOMmQyUDdRbGxCcGZ0bzE5VWpyVEFpWHcreXFQdFJyZzVsVWl1OHhzRjk1Y1ZVbGNZakc5bzVpVnZjMnpEdHdOY0ltM0hxWHVJMlg1OWRxZmdjRGNxZ2ZLL25xUE0zamMxcW9qVW1PcGFVd241KzFxenZVYWowUHVHc1RuMzV3TEczam1GUGdhMkkxVnFwYmtPdDdCbXE0OCtQcHdWZVZOQml1bDVBdnhvcmdkV0JXL2ozQWF5OEIveVBWVUZyc2lUM0hQakhYTk43YWxpWm93TmxIZEdWaFZyT3VkMExPRTlGeVpmcStxMHRjd2RQbjlWQnU2QW9XYy91TFF6RWZLc2F1aWZiT2NQSnRORFRTb0dLbXZ1RU02TWNhVWpGYnVTdm1BUWpYWVc1WG9DNWJZWE9ieEdDTFlOZm16RlRyZ2JhS21UK3NOZDRYTHVDY1lZYnJXODBjZE1GM3QySjhJeHBvTTFLT3hTd0FmZ0FsRzcwc1RwT0JTREFPTDRQVDM4RHU1ak4xVThKNWVTZGZLWG9CL3MrMHlOLzVHUTFiT290K3g0aUlkbEtPVVdFOG0yM3krbFNmVDlyWnlsd0RWa2lLbXVDT3F3L1c2Qm4vcS9rZ3IrT0ptMk5EWHZ4a3NubzZUMlpQeXhsdzhKTGF1aGYzQk9EWDZaOXdMSlFHWmpjaEduNmx1dll2eDBRbmJLT2hQcGpQWExlSmp5YnAzejgrS21hZnVCanByS2RQSWptcmJBMUxtTEt3bnNOQlRoM1QyYjA5ZndhTFEzRVFwZk1kL2Rla2Y4cityS2piTktzbDk5Wk94Ung0amlXcjA0RnIxeU9FV1VXU0MrWFhYYjZTdmgyckRWM1ROTnFOR2I2Ly83ekYrNWh4cWpPY0Jkblh4VXptNit5Uy81cDh6dCtnQkhnWjhQN0g5aFJmK3piVytETHVXM3NTekVrY2c3eFhEbjNrL1dpSUVrOUZHZFIyTzNMWElEMWpPdHMzdmJkdm1Hc0pWZkFDckwyT0xOeitleDBYZXFQZTR1ZjRTbTl3a3BJYWkvSmU5Q09DeUlzUjYvMFczOWtuT1dIRlhNck9NeGU1ZlhQTkx1d2xYN294cjlXQ1M3UlVnL2tVMzJoNzdzMnFXSHBSOEEzRnJubmVGOXpPRkU4K3cvNlc4b2R5WjQzWFJLTnpjNkczS25nem1XNDA0WG50SGtjcWloMHlweGM2RytBaGczckdlQ1gvOU9KenQ0S0hsdVh2MlRTUEFlUXNzR1EyazdRTFBxOHh6VGd4Mm1wTXM4OXh0UWpBaVYzamVjTDV4ZHExTkp3TGt2cEZIWWFRMnEvU25NTHFmMEsvODJHYWFWYzErbkNlNWcvUnlsT2p6TzBYTXlvZXdkQWtqb256clZyTU80dVo4ajA5VW8yams4YzlNRmVNYlFyTVlCQzhod0hZbER4bmdYN29kNWhyYTVYTHYwOGVrcGRjWU1wYTdtMGpJck5qYkJZYng1VVRtRE9kUnVobEpxQUYwUnd0dnpZV1pSa05sc2xvQU5pdk9uNmMwdm14WngvT0I3YkZPRTQ5RmxnZjdEZDFtQUZ4U1M5bzF3NEQ4Tzh4aitCbmt5VkMyb1RqVWxrRnB2N0xzYVowTmd2bTRrK01neFBPc3JxOFB4ZmNrT2RvbHJDeklyWURmNVl4czl2dFdOd2Z4dEgzM2lXVzluWDEvUitWV0ZxMW1GTnAyd1AwWXVQa1NWRVM4UHFFZUgySzNHWSs0ZmdQS0o5NG5rdld6UlA0cVN4N3B2SU54eE9MckZVK0tVN21vNzk1SFFIdmxWQUlocy9RNTRCWmx5Ry92OEpqZ1BkVlI0dW9SbjdvRFNmMXRYS2k1WG9PVEpTK2ZXSldnTjdQUDJEL2lkM25uK25rT0ZLRVg2OTlOdThpQjYrcmRjM2VJbHlQTGZmVlQrRFRYWEU5d1U2UUFONkkrTzh3S1BlUzI4OU5mZWpqQkhRK3VoVVdRYXIyNDgxMTRYbTgrYU43ZDUvR2loRWNKdnpkbFZBWG4wa2s2bjlPRi9xTGdmUzVKUndVRS9VMGc4YVdVeFRNTFZGWHBxS21JS1dNZWIvTjIxSGFNN245OUlacmVqMU5NWVRvNTN4MXlxKy9FSFZ0TG5UL1JJUGUyRmc4c2RsWTRJMEoraytBcjRGWmVPZ2xpMGRIaldLQ1ZTVjJpV3B3LzArcFVRRm5ZMXY5ZkJkbUYvTHprTnR5MkE5UUJ6YU9YRzZ6aDN4YzBkUnArcHhOc2tuZC9CekRpMyt3K3czNFY1djI1SUhuWjJ4Qmp0Z2kzcGllL2lwOFlENHZQTDFaQnlqbkVyZnJCU1U3OFluNTljeVZvaE9LVWVxYVR2Y3h1aVQ2TDllQ2V1Zk9BVDVCeW5PaGlqdW5RN1ZYVmdVdW1PSVRBU3RjMHJibTVqbzlxWnNRakRMZ3M0K01KOCt4Zkp3elJPT1ZMSThVTkp2bFBYZzZwMFA3ZTU0NmJhajdqZmNpL3A3ekhuakJOaWdqMmlkYTVKazlpWEdLT25FVWVTcU84eHdoMTVZcS9UNkNWM0N4enk0NE0vaTVncWVnVC9CSmdkbzdmZ3J6VE8xQ2d4a0E0RVp4VkdXUDErd1J0UW1FNzI5V2FJN1Q5V2E0U0E3bkdHUmwvb3d5M3h2a0tZeno1UUtQTXhyb1c5dnNFbXkrR2dtbFhuQWpUYlRTdnJxM1B0ZGc3WjRQSEVZSjdPcTlkYmphdXU0ZGVjMUY3Smx6T1pPOHVPQU9KNWc2aXJsamN5dUF1WE9PL2tvKzVmTXQxM1ZuU1A3UzkwTlhWYkpYbXNjd3Z0elgyWE9zclo1TGZ5djR0TmRYYkd1NW5zL05BUEgxZ3J6V0JIV3ZHT2U4UlUzcTJqTmdzYTZXS2x2Ym1teHB6TXZWYzlkTGJXVXZSMllZK21sSXNaZjYwUjlHY2pBMGdPdjNkZWJYcmZFaDE4b3huOEJPOGYxVGpwOGtvMmY0RW92MldvRUg1ZThiOWhOWlc0b1QzWkRyL1p3TFM2MVQzcE5hS24vL3MxOStCdmtaNnQvb1ZRN1AzMGY5MGxybDllcHh6R1AzMXNzL2g2ZGw5WHVlZXo5bnorZTZaMDF3NURuT1BQZXZoRHNXdjlhOXlkMXk0L2tlUE1tSVhtZjQ5K2Q0V3RBK0hlRjFTZ042WFg4RHYxZmxuejJwdlRkNjV0RDM0R1pLK09mTXZUN2VsT1pXSzU3MTg2YThEK0dlZDNDUCtmUERhL1VjL3B3OWJ6U3ArQTR0OWVGNThNK2F3K3J2dEk5bitJS1Bsck1MRXRRekNKWStYdEM1bmR1elhteTJ3SG5aRjd3Qk4rSWVpZ2NKSVVaUEMyeFBpMmViYTFQUjV3dC84NlR6ZXZIaDcvdzVLWDdmei9rTlA0ZGpFK1hTVmwzc2c0S0R0b3I3N05velB0b2J3dm5oRFBLZUNJbXhydUNGcnZYbXFWWVgvcjFRbnl1dzlYck96ZVYyOHZmeGZTMnFremxsT0xuWDYzRnR6dWNYRXZ5TmxqckFZNkpGMk5aQ2ZXODR3VEZSU3JuVGNiejI3cHJuSy9pb0J0dy9xckoyWU44MTUxNmJtc1lhUHhzZU96d2I5T2JvWlRlZGk5cUNtOUhtWXNsZXdzMG9MV2ZXN1JpeDNFdW4yRUx6cVRUM1VzS0Y5ZVdPcS9ZeXd2R3labk51UkkrMkp0YXJ5ak5ZTE9rOGlQdU16bXl1ODFwNXp2dDliZTZ0YXYxb3ZranE2VXhURFBMdE44dllzcmxLNElrcmV2THZFTk1DM3lodzZmOWtPTHlxUGhESHl4NDVGenA2TUljYUYzTk5EdVZlSXJ3SVN1YjI1WGZiN0FLK0MzKzNtOHFodDFsL2xxZnEzYmJrMEk2anZXdlY2M1JjbVZVS2ZWVlp1ZVo1RjVBOElTeDBBUXZONUh6T2lQYkE4LzdmdE1uc1hzNkRpZGNNYWpOa1AwZFJ3SEhMMWVDVmQzVG00UFZ4K3JBMUhPeGZ1dWFQMVRVZnR0MmJ4ZHdncjkvRnptbEpQM1Nvbnh3VDIwa1VPY01KcVErcEJXOXo3VHhkYkVUKzZnSDc3MG9ObWQ3dnpER2R5SThSNFdXKzBFajBpam9KOUxVdVlwcE5QVWRLcVZhYWpBWUR3dWs0Szg0WHI0SHFTaEcya1NQSFBCOFd1Wlo1WGIrNWpSNVF3YXZlUkVlcm5TWld3Ym45VzY0OVJEdm41VGZvMURYV280YTRIbmlVYSs2MWljNVZPeTI1eGpheGwvcHFHTmIxbk83Z3ZQbnBiK1N0YmVhemZNVjV6L20rVWVqSDV4M2h0Z0Q4TnEyN2hXRVFMNVp2SnB2cDE2QVhRM1JWZ1c5eHovcWxaRVpjaXlqRytrUm5jZmRVY3hnNElnTEMvVXpxZlRWK0xyRDBML3Z4WlQrKzdFZFQrekhVSXFjbHArb2lSakhYcnhGY05VcWR2bml5TFUxNG0xM1VlMVdxZnpMamM4aFRFendWN0dsOGZ6aEc5eVdpZzBuaVlhNnVrdWNlSjVpcG5nblJENlBmK3pGZGlNcjRNWnJRYVhIZWF6UjNRU2NwWXJ4YjAyWjVRL3U5ZlpVblBVWTRId2RzcFdjcUp6K2xjM1ZEN204bXA5M0U4UnY1QlVhenJnOGJjM3dHUmY3SDZnc1c0ZGJCTnJnWmowR3RUaHpvUzN2cm5sU25wM3FIZjF0dzE3N1F1K0p5QWd2SHNFbzJHaHkwK1hwNm5LOFYzWmlkcnZKbnNKeUsySHlVd1hYalhpZkhZOEsxSElKVFZwV0RyNTZqa2FyRUFjelVESlp1SmZjMzgyL3l4bytWTmNNNHNGeVg4YThVM0VvVTY2WjJJOWN5dHZodmRiRTd3OXhWWStEcWRMZmE3K2U4djJWcHFXM2RucE9oNzNzQUozaUQvY2M0dHB2WFdFcmFtYXd1NnNLTU5NZlhEWDBWeXV0dDVuMXdmSjZvZHRCVE5TKzRoTmJJZWk1eC9YdWI5ZEtKbFowM1JPbm5PVmMrajdGbGM1Y2t0dU53d1RsUDltTzBEcDBoaXFaV1d3NW1RM1FXQ284M2lGMUxBMTNXbk5jMDE1SE0rOGhITW9PalIzNUhqd096VGsrUVBtOVNmMTQ2Y1cvdnFiM09iUjY5dXpFTXpkY0s2ckk0ZGlVYS9iRC9Ga3BiZko4S2E2VkFuVkJ5TEMyMDR6TitCaHl1bXVVRXVqQXF1SzRUaXRtdjlmdllGcEVlZ3hZVmZZYzZtK1FjL1ZnTWc1Y3QxRitkbVFoWWxjZlVUTTZoM3pIbUFXaDM2Sm16UWZ2MmUrN3FOY2lhU1dHVXp5c3pmYVB5WHN0MVJ1dXdOYTdaM2ZsNEQxZlg3empPUnV6bkZnZlk2OU1IeFVwVWk3VzFyaXY5SE04blljTmFVTDJoQWo5YTBzY0REa0N6Sy9nYmRBRDlPNG1kUFRHL2wzcE0wcWpRTnVIMWpTVWxJejBkNkNrbmZ4ZDhVQ1BlVVB5YzFDaHhzdWIrQytjcEJGOVJ3czNjN0pVZ2JvN0NyZU5mSE9ya2ZkQXZBVTMvQjNHRTFlZVAveTZZdldhNnNCVjVZcU80NXFMUDBIeC92RnowTjByeFpKN3piWEp1dVl2NUpCSmIrdW1wZ2x2dWFVbjFGL2RlWFMyNFh2KzFKVmRCNmZkMUZ4MndqWVZmZy8zb1JGNU05UHdZWHNZMmpaMUhlbzZnUVFVY21Ybit5ODVJU2JzVCt3ZUI5aUpXWHNmWWpsUmxZNXRSVXVxbEVpM1h4SkZRSldlVXpkV0ZLdVlhVDQxelVWVVR2ZGpZTzZieDRxcEtHaWdWbW9OMS9kZ05TaHoxSERrRHdzTlE2RGp6L0FMNWE2WCtvbTBab2FmMkd0UjQ1SjIzbVNRUDVOWGl1ZnJhLzJhcGwvZ2RkQUNkdzhLWEpZRXByaGhlbmRlQXlXdUVhczRUWEZ1dm91Y0x6dE9IODdjNkxSMFYyeEJkOElBM1k3U2ttSUNUSHlQcWYvUmRvQzZTaGxoZHl1MDhTUnV1Y1NWL004ZmpuQVJEN2VpcDU4aC9iMTJMZmZHa3J1QkRYQTE4Rkd5ZE8xNUgrK1dwdmREcGwzbGFxYzRNNHhDcCsrMm5OclViNER3ejYvZzI3cXcxWXJzb1JjbHZxV05pMzFqTE5mdkphOVA1N1BvMWJOa3pidVl2T2I4Sk5leWFleGJJUFU5cmE3cDhqZjV4TlZ1R0M3eG1NOThmMkc4bk9jM0NqNVhFbDZKQ1QzZmUraHhPY0l5T2hscm9iWFNpWngyeDJldzh0OEZuU1hMTUxzRTd3aXdpNXpmcit5RWtEMUFKL3JjdURyOHJ2MmxacitMd2lROThKazM2SUszOFdHbmQ2ODdmbFJuK1Vyd0QyS2RPa0RqbWRNODRDT2kvVjZBQlMzanhkbDVzUkFIaDZFeWdodkhBT3FFZm85Q3A0UUJ1eXAvUFg5T1hhbmhjMnQ4bjZjTXRIdjVNODFodjNzSzJOcjczWm4ydFE0bVgrYlM5dTZjMW5wWDM2TzExRXRpenI2c05WK2JFalhoUWdUZmIyRlhQY2RiM2tLOXlVYlBycmlER0JQNS80RkVDUFlOelJuc0RNQTlpVy9vSjlLcUx1a2VPdWF6Y2V6UnZvZk5UTUMrN0dLeUJQNEx5cE4wK0R5MzZ3cDZxWklGaXBMYlp6YWptL2FKMjN1eXVQazJGditKNEJlQisrdm1NMm1WTmZSbndQaXFHT1liVWt3U0N4eC9tdU5pUy9zUzRQdTViRUUzMFhNOThCVm8vS21JNFU1eExSWDU4N3BLNlNua1AwUHh1UFY0OUExOFRqZXQzaktmWWxickhRSHJhTTc2Q3dOSkJJNWJrbzhUUDh2WERLWkkxcHV2RStVdUN3NmJhdzFEM3JjTUgzRkZQYmN0ZG5HUGxmOHQreWJIcmpLOWdHNWdpenMxVHgxVFdaQTJLZXdDTmJqWnZFZnVRbjl0bXRQZFRPYlRqUW51NXRJZFdUN1h4THlMbkQvVG5HVitBWTRxbkFHWnFpQzJ1MjJNWHRhdHM4dTVMUDU0ZkdNdElHcG5GTjQyaFkzWWhQNnJsTmJ2N3VmUldKUGRGYTBOQ0NjRzB3bGtvYWNLVHMvT2NjQnJrK0p6dzc3L0VJaGZubk5Sc282QXZyd2lXVlJaOXRaYzBPTXNxek9vVjJ1Rjc0QmJwZHcvWVBoUGRFbnllaWpXaUhMK2l2OUh3ZmUvZlpzL255ZXEwdERkSVlMK0JhVzJQWTk2djZONmJJaVMzMXA1dzA2NzMxMzRmaWNNUThRc2t2cTJ2RjVCNWJieSt4S2NVczVNRmpwL1lRTDdPWHZCNHQ3QVhydGtWcXJuSTRYenV2Smh4WWo4M3pKL3F1YTVKZktSazk5U3FhbmxNdVZpUjF2TkNGN0J4QTlCM2NUcGE2SmtpM3Avdkl6V2lQS0VPWU9OSVhWM0hmMHVjQW5OQnIrVlFQbW1pKzg3d0k4Qm5TMzBhNy9jYTdPT3BIL2ZXZ2FsSC9tWkM2azBkT2JLbEtIYk5TZWs3eU5vaTRHYWplZ3c3NE1xM1F0Z24wQWVsdktrVXkzL0E4VFMyS1g1Syt5YkV4aEZ1MHY2cG5vY0M2cWJCMXFHWUJPTExTSStIWWQ3eFBmcFN0SGFJeG44NFVnUFJ0ckR0TlNKOFQ5alBOZlBOQzNyL2k2VXZoY2NBL0NMaDY1eEt5c0V4enkrQXAyUDVXZHJZcHRQZlMydzdZT2podXVqZ0Q0MXVTNXQrbnJ5TTZucFVCOWZzOGp6VWRmaStFbC9VZENhNjlrejhaczNDL04vUXQwaFAzNnpacnZ5YVdLZTczaGJiZjNzbXFxYTJnTzJ3RUJEK1psWWo1ZUtuRTUybDdNVWpCZmh3OTZNQjFZN3F5OGlMRHduT1YrdWVoV04yUmErMi9pVXNSeEY4eDZxMnp0VFhWTnM4Wjg1c1ZIdE54TGg5SDQrbGFidldFTHNSbjFLS1VYZmVTbjZ4VFRIeUJucU93WU1lWHR3N2ptUDBaSnZpeVZNWGlTMzFEbU5CRHowVDdhZFNBd3pxSmNkdlZzMnRmdG1YZTFVNHJqTmxmN2pWbDN0VlRrbTVoM2VUUzN2M3V2cSsrNWt1dDZZd09KZ3grNHpvalJmOC8zOVByTmwyOTFNOHlHTzBLejQvZTlTWmFkSWpodHg1ZjZQMjl0cUVkNmd1MThhK3FmSTlOSzZwZWcvc3hkdHpaODA0c2h2aFdEL3lNUUdlcnk4ZWJPdjVBQncxMmUxK2U5VjlmdUNoTmM4N3Z6TTk1UFVHVXpuZDFLbWNOKyt0RW03UmlNV3VIVmVOOWtSRHVzU1g4ZTUxWk9pOU1oMDl5akVHR01JS3Zrd1NSOEozQUhZOHh2bE5oYTVuMDVtM2tNM0J0OFI3NVBQelBBK3liWjVGWndaOTFNeFgwZnZsckQzREIrRzk1K05Zb0M0UG9qN0RINjdiNkxuYzVBWnRHNC9tWE5ndDhkVWNmeWJqWmlMNXZYUStCcWJ4QStlcFFZeW1SaXEvZUVPVUFYNTBHR3k5anA3cm9EVG9iMG1Vay8va2lEaGVGRThQd2t2WFlPNC8vdDdaWW5vNVJ5RkFYVVV0OUd1TFBpblRYczZ4eUs4NGozclF2VGVyUzF6VE9pbHFDVm5SdzBZWjNjOU1jMWYwYTNpTW10ZHE1ZTBkbkp4VFY4MzVPRjljRmIxRGJ6RTlFZTcvb2J6elluOC9Hc0M1SS85VzlJNExISEJFUzh1dmlWV01XTmw1YWcxZXJ3VVBtb3Z6ejlaYW1GSGVzK0RyWXo2MmZkSmlhY2RvWTV0UC96SXNKdU8vNGJpUjIzTHhremtLVkhBemMvc3VkU3huUnpFVnVaNEd6cW04R0wxWDhVbGQ4c1BsczlvcUNoM0trWHFEcCtsQmU5b0kvVGlJZ3BiMkE2bEs2a2hJdU9UeHl6bWtTRjAxZFV3OWNpMm5yT0ZTalVWdWhRT281RmovUzJhVTIrUTBqZmpHMjg0c3Mrc1dQT3pQMjRmUFhqbnZkNnl4b2tVT2p6dTZRMSttMFl3YWFHZUdrYWNLUlI5d0p1YzFIcDRyZ3Ayek1kRWpHODhXM2NGWTZNcnpSUjAycHoxV29sRmVlT2ZjUmszUHJSbm1sY1U4dDdtM2RyZml2ZkZNUG9GZnU4Mm5SL3hJeGQvSk0wYXozSGJldmcvQnRyU05ZMDAvZ2NHRTh6enhPbm8yVzB4YjZIVXJncjA0SC8yT3JobDlIa05IYWx4NXJTL3Rob0FmSHhyQXdUMVhleG5ZRk12WWtwbVVDbTU5T29mazlBditIVnJ2M0hrYkZOM1VQV3F5SHprdThVcU42eW91OFVVWmI4eGZjMFI3QWpCRGtIUEJuSll1NmExRk5Sem5qT2VFekd6a1BPVW8rd3hYQzg4SDAxeUx2SFEvdTJ1YVk5YzRGd3IvOFduZDVSYllvMnY1UzRqenN3dXRHOGhyZHl3ZStjQzNxSDZjYzM1UURNbHJUcmI2SFFhdm5VQ2ZrUjFmOEEzMnkzclIvSDZzeWNGSW54aTREQU5zLyttOEEyQ2p1a3lYb2JnSGhDQlB5dWVxRUxZQk9MNEQzcVVpWjN4Y1BHTkx2VDNNcER6WWI0ejY4dnZ2OEVmQTBSTHJ4OHE1aC91dnZiTTdhQmFZNThqL0RkZHVpaCs5b3BsN0tQTE8vSXh4bkhzbC9iMHlSK2UwQVNhVDZhb3VIeHpITlozN2J4bm5VRjd3aDE4WHg0bTJLUUsycmNuengvNkg0bUpDVDJuSnQzQVhqOExIWEI5NlppWVNDQlpkU1JsdnJkZHhJbitqN1J6VndMbHg1bGlHUUh0NkREUE41dnU2VGU2VjEwdUVPVWRyeEd1V1FiL0xrdlNqRjNmeDNnUDlyaGI3cVlHR0l2TnR6czVSYTdqbGI5VU1odG94aUtNMTlHc0JsNjhUUFRCVkUxM3pMTGptVXpJYVJGVFhsL1Q1YU85Mjc1cmErOFBQQi9kNzVrMDBuR3QvbHpaaG1zbEY3SFErMnBLeXB6VXErdXlMN3gwL044RnNGOC9aVVJjSFkvRDQzTVh2UkZtZ29zUHRXTG55SE16ZkxGMXdUTEVVTTFNY1NxcDFKdm4xTC9yMis5cFkrWElPSjQvTkNKYkYzemlSMzZDbjNCSmIyZ2p6empEcU5lODVncTdDWTdnYWlqZ0xJYzE0MlQ1R2UxcnRaY0dnOVp3eXpxMkVpeGxiNEdwdzRwNUlPUnFLR1RXbVFRVDh4bHpzWGVNZnZmZzd2ci9Fa1ZBNlV0R1RhMVhFM3I5LzloWTRaOXZXcllHbkZqaGhDYjliSUlWSDBPallFQjdScGpXK0JqV25RNjIyWURPTnUzWTFwdWJyeHpneFVKMmRhVkdqNXpIMExXdThqZkQzMEkvbmFrb1Bxc04rY1FMVjlTV1lsbTdMOHpabm44di9abXBGUFpwb1hCS01MOVZkWm5PbERjL09zZ1dmWmN0Y3NGNHorQjdmN2xqaHlUYTdCSk43Vi82RG5uekN5Yi95R0hjNjRVWEIrVFhndUpsV2ZMSDJPczYxczBaKzNUenZ2VTZRalliTzBSc2l5bXZ5ZmVsMHRHUFF3cmRYYWplVWVrUFJ0N3ZXUVNINjNNVzhNdm4vOGl5MkNMTmxmbWZLNlhybm5MRFpZMlBZWmpnV29wY0E5L29RUGZXSGNRVGhhOTFaLzJveDUxenFVL214a2xBdTlUcTlxdXMxb3dmWXRtWmF3alh6YjNYOWNYVkE5RnJNODg0RERhRlE5RXdsR1Z2d080QlRCdWNWbmltRy9tMWU1aVk2dGpkNTFXOWM4MkxtMmE2Ykk2cWNkZlpWSmZNN3dkR1BqYUt2OFA0UXp1N3BOWDNlajl3cFVCZE9ydDdIUnd3OU4wOE5HS0V0dHN2UXk2Y2EvengydUVJSGx0UCs3UW1VRncxcTZzUXVhWkhmUWZ1YldwQk5zZVNOY0RpMEw5Ujhueko4UkJhWTRzRzJ0TjFiWE9KQllUVWRpajhaY1B3V2hYNHBuZkc0alF1S1VjeHErQnovRlBDWmU3Rys4MjdPNWpmYTgza2UybHl2T2VkWm1qUE1MZkQzZDdTMVgrRFZ5enp3cGQ4dWQ2cTA2VGwrUE9oQjNiSlQvbENET0xHU2x3VDQ3eWsvem9Qc3ZDMzFnSXN2VU5HNmx0dnBkM0owRmYyR3RweG1YQStNcjJGQURuZXpQMUZvUC9mMnpuQlNFMzhIbE9NUjU4N0tMeFlIa1gzaWdEWmpqYjdyVisvaHEvZncxWHY0NmoxODlSNitlZzlmdllldjNzTWpldzlSSFQvOWxicFI0bkRQeElFNWlvSmowby8xcldzNVZNTXBlbmY3Y3Nqcm9IbVMzYVJldWNjeEl1aGhNVjRHWXE5U3gxVGUzVWZHUzVRajlKNXpPcVdmNWZKSGhpMEpSNnBHTWRQMFBXd0dBK3cwV2p2V3BCRjNGTTBoSUtkNHZEOC9aOTc3dytNaTREendjRHpYSkRacU0wTnlCMTlhaTdQSCtFdHJlaXpuekt2Uk1vTGVGS25SUEtRMjU4Y29CSTdsbDlhOUJmSTUzb2JDZXNEc3k1cHlZZXlKejBSN3ZGOTVqb3ptWjVYVTBoam5NT0FlVFhGSHVZMW9mc1g0WlQvays0QXpkTWxyTmQrSEVzcnQ4YUIrRGRoKzBHcDhFQTUvVnhjZk43OVdNLzdJanpXSi9IUDdrWkwvUGpMdlZzcDNpejRLcS9NM3cydkxaQTdPSXZ5SUYxcmpmUDJqTHE5dHlEbGZ6NjAwNXZ6T0o3UzhSVjlDNitsbTNSaFhqQ3c5Y2daYWQ2U2VkMzZoM3h3NnFuRWszSW5kZGFGaGczTE5BRHZHTWR5ZWFRN0FzNnJZbzNtc2h2TVRUM282ZW5GUEFMMkt6bWpwU0lyZ1dFSDROc041djVEY3k3dlVrSWU1aGdlcWFwMHIvL1poRGpXSWxiMExIQ1lmK2FRdU5HT3BKcmh5Y0dieUlRRE9POEpWWUF5Njg1RjZEdTBZN2FuMmtqQlN4U09PSy9TWDU2VXRoYUVmSysrUUgrWjVGT0d0L3NqUFJYSGc2Z0EwMlQvT2plYmF3a3huTmdwVUJmb1U0eGp5NWdUN09XeVAvWFM1c1dDR2VsZWV3YmIycC9ITDVPbFBWSnF2WG1zcHJZa09hVTMrWmJzTWhwcklhZ0hFN2hMZDMvTHJhRlhNWWZDeFVNNFI4RzAwUFBUNnkvL3pmLzc0Zi8veGYvL1l1UEhiSC8vOWgvOHIyUC9qOEJidkl2Znd0di9QekgzYkhINGw4WCt1dHY4ZmUzVzEyUi9jamYrMi84L1VqYU0vL3VPUHdEMjRmL3ozSCtPWmNPakh5c2xGaGZrYXFjckpOYUhObkVBSmZUTkozQ3pNZ0hhOFk1LzdNWlV6SDlEMk5pcWt6ZzBWQVQwN0diL2FGWlF5RUZxVUtjM3o3VjJtRFQ0NEVrckdNV3l2VldCR2UwaVQ0THU1ZXh6YXAvSDdLQnUvWS9kUHduQzh0UndZMDFjRXgrUWxtTHZGNjlZa2VZdVZDSDlmWUFxSmEzNS9oVkVDdUJkNTQ4YzkwY2VQQ3g4LzlSekNLUFNtVEwyT3R4R1ZmcURibkVnZi9WakppL3g3RnNYMzAvZnNYVXNYWm9UaWRJbUs2MnM1L2N3Q1JxN3AxcEgzZ2FXRlh2bGVDcW9hNW5xQmtrc1Q1cVg3ZVQ2TWhqdkJaZHNLZjJjSDdXMXI5RzFFUm93aFhPY29nUEJ2ejJ5cEJ5YUZwOXlEVVpUY3RYWHBsaFErbEY1Y3N5czRsdmJpU1dmUk03djUxaDNQNUgvNlVpOVo0R2Yrc2wyT042UlZ3LzJtbVdQYVNabU9OSCtleFhvV2Y3dmhob1NsdTlHUFhpU0hRQjNTNzdJams5Qnh5TmNMS3RqbDR1TDFHeWIxTUZKM21TZDFwN1lGTkNZYzFWRXVGL25oMm5QYVZpek0wczB3K01QMWVUb28ybExJYWVkZ1QzRWhML3UrS1Q4S25hZVRQRzNTN2ZYSjI1d2YxMS8vUUtOd282ekE3aU40VjBKdktHL3QrWUR0ejNkWFJRZWJTeTI4amh4NWEyVTZRM2Eya1BTdFk0cGhLVlQ0V0Y2NGVxNEFIaE1iUVA5ano3ajN6QXJURC9JMGtPN2lrQVB2YTNqLzY0VVVERkQrMEhJdU4xNnFpOTZRd0ZSWW03aGNhcWhPWFcxTDNsV05salNsRnBzaVdlTmE3WlMrS0w5UGlZMmZFTmtyc3A0c3hYZEppK3VFM1FxMlliUXREQ05VUkthZi9LNnJxYXBDeXl1YkNVY3JoRzAxZm8xSlh3ZUphKzF3eWdLeU1wNnBaQnp0Vmw0V29QWUJ4Z0hwR0JlUlRiNDZOZ1kwVGFsakVubkJ3T3hDeTlDUnVyczNrRTltTkVyWHdsVlpwNk0yaVJOLy96WlNReUVZeXRtUDFmZWpJMFhDT040LytXbDM1Nlc5ZDA4U0R3SDJWY1Axa2RKMDcrd053aUY0TnBhTUtJalJmdHpSZDA0cTBuRFZpT3lPSWZyeDRvaWY3ZGdrYXdFalkxSTNHOGZpZXRRcGZPR1ZrS1E2aEw0bFA5aTBaVDZBenpNcVFQWWRCVFVVdHcrWVJMVXprMmNHMGhjUXR0UDdadnVHN1EzNEcvd2RKY0h3T2dYOWdwYjZHQTJnYTNaalNuc0ZORkorM0R2UTc4Tm5sc2huOTluSTlubEhxZGxFT3haaHpDZFBlOGs0OXRYdm5FcEtrbE5TRGRFSktCeHZVSDNNektjU0ZkYlYvVDRRb2VTRjc5M0x0a3QzYUFqK2NQSnRuUFkycmpVdFlpQUowbVhSaXlQaGJkYWprSUpvRlJCWmlLT2pJc2t4VDBkZmlqWmprNlphQUR0RnFUUHJoYjY2UHNCK2kxRkN3K1hFTTZla1hXZE5Ea0JWY0tWTldSM3l5eGV4Vmh1NEM2RWgrWml1WFJ0QnZ4SzNvTXV4UERrY0tVV2NRZTFyNWxoR1Jxa3NUbnpiNUQ3Wi9DanpKTGdQMVRZakhDdTFrZmpRZktrSDkyWXdPVEdRK1NCeTh6blZhb2RRdHhXMkg5cCttU2VKbEtMTDJidG1oZXdPbEdtWWhMc0Q2ZXA0SmZjcEJWMFltR2RoM0plUFhuenVqbFRsSFlmOFZOSS9kU3puNkVxMzZTVWF3ZTNLUHE5eG1yemcyM0FwZm03VGNtc3VMVUZxZUwrN2RreDliK05ua1Q1T3pvUy9IMmkvRG9uTVE3R0hSb3o2TVhwVGNYcUkxN09YMEpZTG9kdVpWc3BaNHYxSjNyY0F1dHlIVUFjN0tvcHRDKzBEaGZpcjMwSTFPakFpSjFad25HSlNXaUc4ZjJDdkFhMW5TUWFSd3FqaktQSlVTalZEYUE5VnNNK3FjWVF5QmRoVUF2TWZyMlNOcCtvTkNOVm9QdDRLZE5WOVFyTkVxUktiVUNNZUF6V00vRlZPWTFsSGRmK2gzRUQ5VVJyRUMrekRDYjNjU2lSMGhVT2NKZ09OM1d1ZC9QQ1BkaFNHTlpKS2xQSnp6ZEc5UFpDT24vcngxcFNmaVBwL0doZnNjUnpqeHdvcnNTUnZNL2wxSWZSKzBOaitYL0VzK0xOMzUrK2plNWhBUkMrcHR2ajQ0NTFSU1RXaHIxeVVvVnExejlNem82VHRaNXJDd1hoSkdTZU9Obk5UT2MwazFGM0VLRzRrTy9MUkQ0NGRLOEw1ZDlsM3E0Zm9qZEU1NVNNRzBCcDQ4YVJ1N0pxQmJsdlBTWk9XYmR2ZlJ1UGc2RzNlOEwxMHpYbWEwU2IzZFUrTHZMMlV6TC93L3RySTBkdzRWM3dkQ084ZDZtZjQvSTZYaDZsdlAxMXBsWEkxcU9TM3Jrc0xLZk84WGlLaFJ0Q2NKakNBZGxReVpTcHhxREVOQ04zOUo4NDZrL1ZYd1M0VG1xQUNxcVlPOHJqZ3NqYlE3TG1BZmFDdGRLaGp3bld1MTAwZUpVZlZyTTd5TVBoWExqK0sxNCtPRXFxOTlETm56SUExTitiME9WQ29FOG1CaWE4dTBaam5jdGFOejBwQmkzNndDM283NXB2M0lGbXJnajkvRDlUVEJzZjdiMUFuV3ZMd3NqYm4rckx1MnB1YXVnQVFrK2JyMUZxQ2kreDVybzc2aVdjeWkvU2ZjMUluNWYwaWdjK1FNL0p4M1U3YnhzOWpOTlM3M3NZSTMvcFB5eW5rTVVCWHRNUGZaOC9ram11ZTE3YWtwRTcvdFBTbDg4Nm00MzlPSE8xSkRoU0JMV2oxbmRBR2k3THFGdSsvMW04MWwzLzcxUG5kMjZZV2VRODZ2M05WV1RubSthOCt2K1EzRENjdGZHWjdlQ3dYQnd1MkZDcHZCSEtYbFhwM2pmZmZCMzlFZnM4QVBVSCswTkhwdUFrZG00SzlDdjZFL05ibkZudWQyaUh1bWVRamVwNUphcGhVanY3eWRTTDFPbEIrR0hYVW50ZjJyMlZFWHN1MWJUOFNWVlVMd091RzkrTXB0MXZZYmhTUUtqSHlOa1Y5bUZzZk91ckN5VDNrTmZZVGZ1OHZ4MXJ2YVoza1F2cVZmTGIxYjZieVlkQWZvTFlWeDF1bFdvelZZbjgvWUo4WGRnaDFmeXp2V1A5ck5SeVNTL0h5VGZCODRMZHkxR2IzM0NlREdEQTdObEtWazYrZWQzUmtKYm52bW5mNjNzdFlrTzJQOSszclhiL3JVV2ZpOG40dUpYalVBVHdMZ0NpVC9RaDJ5RldqRTlqdFVnK3hxdS9VN0Q4RU1Ka3BSOE9aancxbzN1cTBuTWM5WVdZKzdVY0RSclBCNk5GNmtTOTBqd0Y5Zlh6bi9yelBaMTZyUXpXUHp4OVM1N3k1LzNOSmxSMnNGWU02VVhyMWNnOE1aZU9WckxIYUpVZUZDalp4QnRLNW8vd1ozSDlQWE8ySnlJZW5JSjlDSU5Fcm5EZDcwdE9Cd2ltVDBhQ28wM0w3RlA4ZTVRMzd3U0dCam4zWUE4OTNud2VPVGhNa2IwQnlZS1NLSXM3YjdIaXh6TzlOSWIxQTlodFlQOWxUbFhmSG5DNmRJVXFKNU5zQTloU01QMHJSKzkxcnA0cVJId2NSU0x1byt2YmVmWDYzTC81a0RIdXpUMFBXN3o2N01Wd2UzQTVhT1phV1FDOG5GU0d1SEZ1NVpJVGdTZUxPYm4yUGpha0xidFU5Y0Z4d3orZUtmZDc2K2JZY1dicExacU41N1p2S2IrUXd5MER0SFZ5elZiNU00MkFDZTJ3ZlZ5dHJOcXB1bStmcFBmV1RoL24raC9qc2kvV2dkbjJraXFGUDhvSC93djU2VE8zK256aC9OcVBVVHlHWHpyQXQ4dFRGOGszQ2NkZVoybUNCazFVUXdhN1F2QzFySDZ2RGZlQjdnbm9pdHFFRXU0QmpCU1VacVRqdUpuRTIxTCt1NVU3cENlaW5mSW5GdkV6S01zcEdmUTJmcWRXWTJPaldaK3ZTcDQzV1VUSmFVZm1VRzM0SnNBaXFzdk5BUnEyN2Y1czlyMml2YWNVb0VjbzVoTUZpRm5tK05pS24vM1RuR1d3Z0ZmNmdzLzlSM2dZL3h6dlBiZE94MnR2bjRvY05sRFFGSFJtVitDTHIwWDlhSXB6enF5REp1UXY2cDlZNUFvZFpBS2s1c0ZNd1FvSVNSMFhwcU44bEVQTVU1NHE5RlA2bWFsMG1PK0pqLzk3bTdKSzhEZXJndjcvT3g5MWppejdNeDlFNDdqb2NKb1BLNHhZdzlid0gwb3RiMVczQTNuQjRSVFdLNmQ0aGNaUkVLUEVKVGQ5M29HQXEvYloyZFZmU1U5OEVPLzkzOTFJdWVreUxvdGJ3NlROQmVrbW9XVDJ0MWY0a2RwL0VxcVUxWnJVZ1RnWTB4elBzbkJXTzFidTUzMmhWay9pcXVYM1YzTDVxYmw4MXQ2K2EyMWZON2F2bTlsVnorNnE1ZmRYY3ZtcHVYelczcjVyYlY4M3RxK2JXNHR5MnRwa0htR0V2WnRvYmZxYkFqelhFZmNMYzkyL0JmUTRwN25wd2lONVFNeW5JcTFnMmlnL25hNDAwdHlRNHo1azhkMHc5ZFN3eUd6TGxzT1dONG9DN2NqLzQvaGExb25ZekZZK3BMeTcrNXZmMzcxZi8vTDExNFh0c3hDRjZtemJEZ3BmNUNSNW5aeHZiaFdiNDlRUGR1NitmbERJOTJGYW9VUXFhNWVSOUlkMUhMM1BMRHdBKy9PQmhHMk1lb3JmYmRxUDY5OVRHNkdMb1gxdi9vUzc2blNvcXZTc3ppQjE4VG9CSzc5MlR4Rk5BYW1nYzF2bU04MkRnSGZBNlNBQnBTYk83SVhrYXpGZ3gvMWxIZWIzeXBON2VNWldyNzd2Z3pXaE9mVlQrSEk0dFlzZlNJc0tQVXA3WC9TeHRkZjE4akh4d3plN0VNYnNiNEtKNEdUeEdRcW5wM0V0bDcyRlJ6RzJXcE1CTHRqS1hHMjg2djlLUXJxbVJoSENWTGFvOTM5VjI1TUR6dytDNDRlUG5xKzBiNDBhNU9rdE8vY3YxZWU3ZWl0S0ZyZzBKSlk2bGhXenZUcDYzRGM0bitWNUs2UjhXODByVHBTOTlaL0lndi96OGZkeXNLMTRUdFpjR2ZmeTViaFJjeStsNWZnUlZJZEkrR3cxeWpwem1uc3kyTjZPNWJ4QTMyYWIranZPWFJZd090aGtsTGViYlpaQkY3dWd6eHhSSmI0RlFYcVl3QjJwQzNCZXp1WG1ZVXlkNXlzcVBsVi9PakhBNDJCVjBpSzZFSXA5ZzBZa0VjMmZDMXBqTUNxZnkzcE82RzhlQ1hnajBuRzl4TXpTMWZXdysvK2JadUxJTy9sRGV1eVphODcvZms2REhSK3FXUTNuL1JxV1EvUTU2dHlVVU9lb241KzVaVDhBMDJNeFYxbHdTK2VObm1lMjVrRkU0Rm4vUDZWd0p0U1A1L3U3dFdxVWNnaHg4bjg3RlFsOFVjbUdPTTR0SVN1RWNubkVaNVZ3SnM3dG4reHRTQ0RhcEYzMm1Ma1NlTzk0WE9VK1QwRHU0bGlIY3BoMjlRaWZMOXVPQThVRHBQejB6RWdpV1FqOEdabGNveVVyMG56NGo4VUhPWm5PSmp6NDl5d1dWS0tQbWxleThMdU4zSmdlTzFuQnBiN1RRdmVuTG1zN25FUXJSZWtyWnF4UzlHYVZpNVNpMHU2S0g0MGN5WDFqc2UxNGFYTDNrVzd2NW5WdmJuREtwUk5xVFFBTDVMT0Y2S3RZRDIwMHRjaVFsYVNRNVZQbjhjdm5BRGNocHQ2U0dOZGpuS0RXc3YwSFJTSVY1K1JJRkxMWEJhOGM4UjVSYkJ2cnJkV3NDdGJBaDhOSHN3WlpnK3crK1FUbjVRRytPOTNRdkhhbmQ0MGc5SDcwNHdNOGpjY0Myc3ZjbysyYnJwQjA5NlJ6WkZmSlBmb3plSGJQYlZnNXo1cGc2OGNsU1Q0U2EyVkFPL2M2MDlFeUJjMFVsdkZST0hLWCt6Wmk4VFYvaktwMHYvQWFqdEovS2RvSERhVkZPbFNBQ2lheWhKbm94cXE4dEFZWkFXVUhPUVdsaENiWU05a01kbDBQTGVWdjUzZXVnSkhpNXJ4WTFoV2N5dlhXdTZaNkZmY1o0OVpJMnRUWGdHRE9EcUw2L0lVZHZReG5Id05tZHM5UUsrM3hKQ2hLdnU2ckVaRWFUME5veitUUHVQRGF0OGZEbmpLeDcvN1FNek80ZXg0UVg4UnJVeHIwNElISWtqWDVUSVQ4RnZGa3pFZTcvdDhobURJMWpvQ3I3TzlkNjRXSGJ6RkZpZXh0MHdINmY4SmZrZTZVa0FWam10bXl5M21IbzlPV1ZZenExRXJEMzdydW0xT2FrN2tIc1JQMzcwSk92Um1rOVZoRDdpWjVnbTdYeW84M3JWeTM2ZXJkcVFFV3Yxamg2NXEwZWRpTTY2SGNYeDdRRFkrZElLQXVhNXdndnBjLzE1WjJqZ2grTTNTTG1KbktzcXI2MUxVM2c2YlBwbnF1VUJmTlVCVjgzanpsWmZ5Y1lhdEQ3OTlYZTNqWDE3bVZPNm14UWhzOTJiZHhZMVMrbnNmMlV4SFhOWTFzcDNIbXEwU0NHMUZMYlBFUTVWWGJ1ZDZ2d21VUU9rdklQN1QxNGR0RWV4elljdnkzZXJ4dkhBZzYycjNqMEt4Nzlpa2UvNHRHdmVQUXJIdjJLUjcvaTBYK0xlSlNYMGIyMTEycHQrWlY0dGJqdVV3bEg1S2hJNEhnNDZVeVpBdHkrZEs2RDhDMTNVT3JIS0tsZVMxMGczTDBGai9nVXlScEk2TkkreU8xejNjS09xK2ZRN3hnTFAxWVNYeUtZT3FSRzlmeDZkK0hlU0gwY0RiWFEyK2hFb3lJaWNRb24xd2YrR1NTaFpveWZ1cENESGcyTjFEYTdHWDJ1T1A2aE5YVGdtMlg5WURyUHhYaE82L0ZIaVBCa1o2N2FFejJWNElINW1EQXd1MnZIMHZadkp2UmMzc3Q3SUF5eFhYYjZUMHVHYTdhcFpCUGhjajBrWGlkSUNMNE5KYU1oeWpqK2IrSW5pQnc3V1lPQk1wM05LRWNZeWFzU1I2STlGTUpUZkFxd2o2L25DdVZreGlGdk9NQzZQcEFUdFZhaS9YUDc1WEFwNSs0TzBjRTJud2p2TFZtRDRoNW04ZzdIN0xha0VINTExWWpnYkE0blM5dlVqZ0hMRFVwNzZLbmV0bE04dUdjcVhTS1ZBNWhISW8vSmNyKzYrUWhWRE44R0hFWXBHM1gwOStYcncvRFl0L3UzditPNTNKSzdMM0hjTS85Y2x2WXB2NS8zMGVWekhvU00rOXFHSEhDNkRDejU2RFU0eTBhTTh4SU85d1I4eVdWZEQ0ZGZJekozOEI1WVdvcnYyeHV1bDVQNWFEOVNOWkhkMjNnRDlsajAwMjdKcjVpZE1CakhOOVllcnZ2Y0hWLzdmYkNmWWI0WVlsMXM2K3ZqSnNKUmg5ZVgrcFFjSjViN0ZNci9kdzlHb213dm9pUjRzV3ZpRGNDUjdEd0xIWDZzbms5MU1vY3RaUWhEWCtvbHY0V3plNmhGdHFYajV3UGFBZERiVCtVUU1BRlNrTm9neVcvczdMUlVpNEk5NWFqUk8remQyS2UySkw4VytIeml3L1FqdGtOa0R3Ulo3dE40djlkZ0h5K0cydEVab25jaWJZempBUDNrbVByT2lhUDM4bmVRdFdYYUR3N1JnSXBJTElqZXlkeDVQak1FczFXZWlVSVAyNVRPQkNRbFdZekIrQlViNUprSnlPeXJDUHUwOUFyT21xekRSdDlSN01IU25zbWJ3RlN3N1JXZ1RnQitycEZ2anRqOUU3MGw4SXNyWnlhSG80RWVlaWJhVHlVbGN3ck5qY1kyUGVkY0JkdmVQZEpacGNpelpPRnQxdEttejUvVE9qbk9kcHlPd0UwSnVpMC9WdktiS1F3T1pqdzR2RVhDTnYvMysvUGhCL3ErL3hFSi95eS8xZ01wdElabnNnSE9zNUJBYTF2M0tEQS9PVTZDajUvMm5GYkE0djluNzkyYTFGYlNkT0gvc203M3hEUVNoZHRNeEZ5VU1CS29LR3hFb1VQZWZLR1V5Z2hJQVcwUUlIYnMvLzVGdnBtcEF5ZWxLR3F0TlQyKzZPaGxHNFNVeW55UHovczh3ZEttOXRyd25NTVJqZmRUTytNenIzb1hkaEk2amVvOHFtUENiL1FyN01wZy9EeXpZbjBUcUpOWjVUWDFUR2J6Y2Y2Y2Y3YnVXa1BzeHRheUZLUDZKL29yckhaSEVwcjM0N1JGM2cxOUd4Z0hNb2lIT3p4dWYvTWNoZUR1TUtybU1nQ3NhZ0ZMK0hvWVRpdGw1a0VPa042dk80dHdKdWMzanZEQUVmdTM4UzlIemY1Ny9TT05nZ0VweVB3VlpRREg2OEkxRnY5NEdhOTJMMjlmVnkvNlZodlk2K3c3VHFvVS8veHpRQnIvZW5scjQ5Rlk4UXZmZjlpWmtjdnZHNncvb1pmeW1zbnQya3RqZXE0WmRtRmZDdDkwQzYvYzQzSE4vdFpuWUM5K0ZOUDgrVmpsVy9kNUwxYlpRSkh2SEFvWUkza2RGOEJyR1FXTVV5cGRzNkpuTjhZR3VTVkZ2Z3RtakZzbWlPMlk2WUo4Q044VTM2SGprMnYvcE5uenoxQ1d5Nk4xc0J3MmhOM0h6U0dwcnVWV1M2K2VZL1l5am5iNnJoUzZKdUl6SHRSa2FiNG11SDF5M2dlbXA4WjkvbTE5R280SkhEMUVsOFp6ckYzUXN5SXZQdFRYcE9ucUM5elVHcDVqYmtSZmtQVitnTnRtVithN1VTSWM2MHZFdUMveVBXWEl6UFpXNGVYcllVZHIxd3RxNXI3d2JyL1Z6blYvQ0YwZW1JVlhTWUk2N2FLbXdvN0o1TzVoTnF2NDcxQXZyKzRyUkgxanVBbmRZUU81L1cyZ0RuZEJzWi9SZVhya0dqUnBYbDEvUDdIdkZmb1dGNTcvWWk3SmJGVzEvSHl1NjJoMHVYYktZZTAxeTdxT2cwelR5RTc1dnQ3aHlycDdyZmhWYUIzZDA3ZURYQlRXaUs5WG9FYnJvSnRya0EwNjJ0Q0hXZGZXY2tKakc0Y2NRUStoZW85UU93NDQ2ZmNKOXpVUDJ4ZHlNMWxGZWVpYk1VZmw3R1FqeTl0dlNMNUw5Uk9rT0FRK3doRmdSQVFiMWloWTJra05URzhmTkVDZ0YzdnFZN28waHp5Q0h4Uzl2WXhqcUVXUUEvUERsWDF4MlJrZjFzOGUxWk82NzdJZVV2R3NoNDR5WXhwN1hrbG5UOVM5Z1NQdFVWaUhLOXFJTjJNbytwMEMvZ1d4UHhmMTc2Qkd5UHY1Z0p2M25kWWM5K3hGZFM5U3ZCOGFnMTNDNE4rVTQ2L1ZLNWQ1WDFmN1RkRHJyWXdkRTRtK3EvUzdLdm5WM3VzOTl5MDlQMUhkbjY2T0NUOHl1MXFYcitSanZjdDZ2ZC9CbVBmNnBmcXVWVDFhYmVFN0lRbWFkZTNHVFd3ZVBYOUp2MHRqN055K25mQnlWZTJ6QkkyemUzdkFIQi9nSlVqUXRHcmpxdDVpbS9GMFZ0dklHWEphaEduSHNKb1dZT2dxNHFFOGZnS3NTRkpjUTVubnJzWVc1T2VxSmxicW5ubW55dnVXeEVyVmllT2s2Z2lQNEJDU09LTlZ1SXh0MytCbjUzbDFkKzJFNnhGTDF4M0c3UE9zQnMvZUUvQmtjRjZCSXdKTjVDbXIrNHNjMFJrVjkzYlROK3lidVc3b3RGajgzdXlYK3VURi9BRHE2OXd2WDQxcDc5R2p6ZVlaclFGOXJxdzNEUGxaRVJNNkV2V1VDTTlLL0tMYjIzWmU1Q3lUeCtUN2RmVFJhdVY4Vi9USzd6OWJoZHl2T3FhNXlXZmh2bVljdTVBcnp3VFBpWFVjUU4rSXpQME81MGFPYmJVeUZnRWNOK2RRTHVUVW9Vb1dxTEpQVTdYSDdvd2RhdkZxUFlKSEN6U1hHNzVUalowN2V6YzZ0WmZXMm5QMkRHdlRNMEdyK0ZKZWo1dGh3dkx2UThiVEZFalVpM2orZml6cWJGWEZkbEx6dlBWeTJTZ3dpSU5jRTNpbmJ1V3FZQytlVngvalhmcjhXZGtzTjVlZllhWm5lRWp0bCtDOTNlRjRzZ1g4L1ZnN2h0RGZObHRWTTlhM1lxeXNqbWVidXhENjRmS3pEVy9uMzcyNEp3dTRIcllYZ1NmQWpuaWRuTnl3elN2VzQ0SWU5UjA1azF4TkU4YzJRYjFoTjh2MzU5SjFoQnNZRyswN2N1eEYwTEFJTm15T0ZlSHhXTEZQSUxqVUhHVWJ1cXlXbkozVlZHdnlIdm5LY3hGaFBHMk1Ed1dOQlM4YXh5TWJTdlErMWxaWXBia3Z3OFlBVHpUSCs5L2l3L0dhSmdIdXk3eDIxK0ljYVJsMnUyRHJ3YVpTbnh3MFNlS2xXb1NOd3k0czRBK1EwN2k3SnlESjcvR2hIcFJNZnBmRlVQSTlsRUxjZlNYbmNQU0V6M3BVMmxXcFBLRXVWdXpTUFYvQmYrVTR6dXM0TDRFSHFNVGMwbmR3clFaVHdLdlRaeDNPUngvcGZlVjR0Z0lQajd5OXpkY3o1L2twWUZwN0dROWVQcmRWK0IyT0YzMjV5ZU1sK3JUbFBsdlM3eEpXenhONFJDUGoxWjBnUjlsamhnVmJCNm0yRmZYcGo5WWVrVFMrc0I2ZXJFYU9xL2hPelJwR0pTNU1zOGVUakNjZTdFU0c0elhhRzVwUDBad25jRzNTNzVKdWtTdStXRy9zNjdZOW5sakh3ZXg1T29ydHVlZENQTlNzd3R3aW81Mll6ZEgwcmRGNmRjYWFRbTI3YmR1bTFYdmRDR3dXM0p2ek5QV2N3OXJqR0dkaDcvanZRVTZXM2I4eGpJS2VwUVN4WGNINXlUQjVNQ2NGK1ZSRWNFODdVdC9ncS9TOFFrK0cxVXAxdUNmK09lR1hxSCtCUHVvU3NSbkVCTVhBZGJXUXFoMVg1RG95T1RMTTdQWHNHM2IzSHM1WUxVSUd4OWpGK21ZaXJhVXZuMGRJWWlmT1l5anh2Q256M2FJMm5QTmIwempIam1pZUw5Ym1URjltekhxWmc5c1lnOWs3N3dueVBJN3VkWnFIcFFOM09LYzVjQjIvSlBVTzcrQ0NlVHYvYm5rV2RxelJXSE1QR0hDeFJtSmVWSVg5dlJQY01UZDZWN3Urc1NYSVBiUEp3RHZuTzlULzBkOGJydCtaNXMvV2R5czVsMjdpWVlIempzYnRDdFJjNUgyU3JoRTJ2eHF5SHRlNGpNOG85VkhBZjdCNEU5Yk5RVFMzQnJ4bUVOL1NJZExvR1ZwamRmVGgrV0JzdE9lK2FpOUd5MFhOMnJTNXdlcndGM0tzVGtsem9zQkZOMUNaNW8vUTFhL2J3K1ljOXFJT09nUDhZdE5NNlQ2R3VsbXpEOXhZUWR4V2IySkVhdFd2SVJhdlc2ZW4zOG44VVk3RFlYOFB6dzl6NWFOU0hmcTJqYTdETHlzL0QzcC9iL0xwNWRGemVKVXh1d3oycVBmSzk5d1o5a20rUHlkZHA3cUhxNzlHM2Z4eDlTcFpUbGlwK1VacHJsWmh5eVpzOXJabUg0VG44N2FHbGhiaG1oU3M5K3pvS2FhK1A1OVBBKzRKVWN2RVMrQjBmcEhReWVEOEN5VzdlM04vMEJ3Wk8zcmpPNThWR2Jnd04vZnhHRVNDMTNiQTcvZEdqNk8wM2grWTJkejdobjZzZ2NjWXdlZExXa01rUnM2dzVha0hrdGVCZ09jaWtlRkNsckhQd0RVcm55dVBNUHgyTWFlbGUwWm52SmROZTV0cmlYQ09XOVovekhGOHZSQ3dpdGYzdTZqdFhNTi9TdHB3Y1owS08zL0Jkb3Z2NVROeXdQWFltclA2MEJPYjRjaTVEcUR1N3ptSHB1Y1M0RUNndVRDNndYMWJ4ejVldmI4eDExWG9hUnZQYVNVc1JtU3pteXkyWTNNSWtyakh1bHdKRVdEZUt2Rm5WM0dmODhLc0d0cy9kTTh3M3VNRlZpR2UzWld4cmsrZmdwZW8xYys2OHpmWVhJNTFMeCtEQWJPejVSN28zbk90VlpEbVdFYnhHeGwzamlPcDZkQ3o5NHdqSVp2TlpUMHR3VDBOdFV5UzF0UE9xb054dVZPcjV3NGRtRWRnWGVSN2xYZnlTZFRRQzdqdjJuVzQvdXYyRUtWNDViUGVGcmNobGR3T3BUTmFmVjBaSFkxS2J2dS9MMThFK0xZVU9YcWpnbjlLZmtiMUkvblpTVjVXcW8xemU4NWpVR3BYMWpnZWJrTEhrdWxIZ3gzN25lZjl6dlArVitWNUR6dlQ3VFF3b3FpaXB5Ri9QZWhYSHlKUHZlMmI2dlE5Y014ajJZcitSNTFyQm93YjVDSFhrOFRNTVZzOHVwNXZNdnMzdWE3QjBEUnBycGhjbndXMGs0eVg1Zm5xNzRobmY3bmJsL1hNQ01mV0Rzdm5yR1BQYVMydzJpalBEMXpEV21ZOUtGMUZnaE1HK3YrazRkL2dsOC91YTh3d1E0UEg4Ui94KzFleUdQdlVIbklNQW8yejZYMFFIRnNraUF0elQ3ZGpndUx6U2o5SFBjNGphNDFpUk1DZUhtdlBqSFY5QjhWUTk0NkRFc1lTdVZvRE5JM2NISitCRGFKbXZBaGpscWRKeEp5N1VHZ0NNczZnTmVOODA5YlYrdER5ZWNSRm5MZFlsMGFtNFJ4eFBXZjJQbld1aXlabUozckF5VW9DbWZ5RDVxdXhuaUNqdmMzNUhCaW5DVzVhSzhaemtXR2lHM24vZWovMWxuYURyNHVZVFpHSnhmTmVWWFYrdnErdEkwblg1ZTB6ODdYaExuUk5lWTJ4ODczNmhwdDJDcGkrNGhuTjMySFROOXJId3Y3TU5Nbmx0ZGRDUW1NaTMvR21QdWU4QWgxZGc3QzZEN1ZUbk9jR3g1T040SnZsZTVuMVZ1UzFFR2RNdjE3YmVNNVFYb094Zmd4VlM4dE1WaE8ybmdaaHZUanVFWGs2YXBxNzBIMnVQUjlwc2U4VjhDNUQ2TGNGUmh2NERNSzRpTDlEWEQ5L01wMm85anlJN1lZa3R2UVV3MTJ5UDl6dUpvL2tJUEpWZTMvSFRMRU1mOWFBK1FvOUxaNjV6R2VlMnRoQ3o5bW5lVkxKcDRBR0xPaEpGdlIvVXVRb0JZNWV3QWF0UWJ0YXRSdGxyTUNrdW1mQjRnU28wd1lHQWN3TGJ2YW5DRGhhdUdhVDNMeXV0RytxVjZmNTg4OEtZSWUvUFJMTEwxUER1aGZMLzlEcnBvRGpyNnlsWE9Walp0ODk1UzVnUGw5b29TNkRsTzVwNkExRU9KYmdhT0E4dmhoK0MzQ25SNXhtODUwSjdpMzRIaTdnYXJQOGpNZmZWL0duOTNFZGhFNExZc0w2V0gwN0FkdkQ1eU9ZVGFWNWVGU2N2ZUxjbGxsT3NCR1kzdXI0TXV1SFFNMzZVcnpGY0N6MDkybmNZSkZneWZUNHZXS2MrNzlrN2tLV3grZjJQTUhEdEVFL0hjTXNZdlEzVlZtSFBhdU8zcHZJRFQ5TmgrdldHbDE3VDRPeEJueUp4Yis3ZkIzdGlGeFRwZC9uV25Vdmdvc1hOODBJcVpQVHYxZThaYzdIVy9Scm1RN2pUUHZuejlIcXYvLzRmLy94Zi85WSt2SDdILy8xUi9BcjNQeGoreDZ2aWI5OTMvem4wWDlmYm44bDhYL09WdjlmL3JlcEg1TS8vdU9QME4vNmYvelhINE54WTl1SlM1TGFYMEJpMjdHZlFzTk9vTXkvZkUzOFkzUWN4R1EzYUhxSFRzeGFMdjN1VUFtYTFnN2IrYTFhakNLUVFSdW5hM3JFbzN3OFgyTW0xOURodFdhUEJYUitWb3JWd3dhNS9TMVM3V1FRdzlHYWhRN1pJSnBtd1c4WDdySG43UWZ6L25Fd2YzNFJMdW43ckdCcTNOZWtJS2w2SEN6WEVWQ0hMdTB0dlZabk9kd2poNVVuUkhoYWxNZ00wdFlYejdHVHNHY3FlTnhhWStwaWVjdEdtQjN1cWdzU3JQejFHZlJJc0JIQzc3TUNYSG9DUjRXL1ltMFR1bWFFdjYySzBxOUhzVjE4bzUyRzNmTHZEY2JhbDdDbmJiTFBPSzFsNkJ5aVlGNjhCcjBIN2VpcGJkaUdid1c0R3BpUURESXVxS3NiVTgreEJPMW9oSFV0aFZLY2EzN0Q2a0hCVHF2NCsvOEsxSFl5b2UvdjIybzZZR3VZd05oRkZvSms3K0x0M1dubFIrTkt5SEx0bXI1aGIvQzR4YVJmT2kyYW11MENsZERqMGhyRVpYUEhaV21uSXpXS2dtVU8vN2dTNnBYazRMK2YwTGZ5MFpPTUtnMmdFdTd6K1c4VktVMHk4MUlvK2ZHd3E5L3pEcDV6MlB0Rzl5RGVtNmRHQkR1RkZvL1IzaU9ucFUyNnhIbFZoblBmc0xkbE9vdGJzcitUVElZelNMVkIwVFFYeDNyUTBoU2xMcnFuNlB0bDhoUkE1M1JPT1lRY2ZlNTNpbnUzQ0J0aHBiUVRxZUVUT1p2YlpZK3FWcjhzekg1a2EyWjJIV2h2b1RYT3k1NnFHTmVqS1VxZ0RsZklVYUlpOVhtUlZsaU1sQWc0WjBZaGRDbk0wTmxZQncxZkFqWGlsRi9VanRHL2c3V1pZelZNZkhkTlVQYk9kUWFseUNROW1UUUlQMitKNSt4RjZyU0JFYk9MdEhFd1ZwVWloNDhoT3kyUW8wVnFhLzBlRitsWUw3bENiY2psYkJNVWYvM1NONkpHMk5PTzMyZGZkMGdsalVHOGVRclMxaHFuN1RsV2xXMUk3WGh2c1FNcStwNjU5cFkyUFgvSGdXcVJNTFkzZytad2pWSWxDdUxoeW5jdDRqVXRKWWduTy9wdUJ3NWJDN3prVWlpeHN1ZzNDeTd0TEdXcENOV3V0ZmxsMCtRdWZGK01ZWWpmeUZMVjRqNG9VS2lQTFhzNEtVa0U4MzBqOWdiOEcvdzc5UldYeXdRVE5zS1RDaHBkMzJuRnlBVktYNXFxTUpwNTluc0V4OVllcXlUSnFhc1BhM3BQRUJMRU5HeDY1ZUdJZmVReTFoZC9jNlRxQ2FPSU4wa0dLN2tDQlJ5ZlVIaGUzTzlkWlVkVEJucnYrTGlhK2oyckVmUmV2d3pTOXRKM1IzbDhvQTUzMkZFVUhKUEcrN2dOTk1oQlRHYWhhKzJDNWVzT0diYUtuRDIxNWN1QncrVzJER3FqN0JTTjIxRmdMTGF3MzJLZ0E0SFlBenVqT2RoeTkzWExLUXRlNnFYMTJra2NVaWM4WmlIZVJkbnI2MUxzYi9RN2w2RjU5UHp6MXNXTVVTYjdScnRaSEFId0w0NXNRWG42U0gzcStmdVJLREViNGE0UUk4aFRUYXJ0MDNHdnFOOE5kOFZZcWVBUGhCOUNvNG55Mmplc25kZTB0eEIzWGFjU1kvdS8weXI1SmpaaSs1eFVVNHhMU3M1TFNhcEZCQnNOZVRvTWlGR29MUVlKQjA1REJ6SElSOGNXV054VGsySUc3bWNpcE93T08wK0ZPQmdvR2xrYzlUamFLV292Y1hPNERvMTJLdE9xdUFpZGRNM0dwSGlkOFFrTkVJTk5aajZjd1cyek5aYUN2bUhlS3VRbDQxMndYRWpRV2RXQnJKVGl3bnZiS2QvWkdGU1pLckZJYTEzOS9rb3h3aG92Q3ZUaEk3azJTRzBJRy8yT2E4ckpMVjB1UjQzZldGazV3ak50NTZtTEw0UDA2NVQ2VXhTVHB3RWJFMk5sN016ZmZKVmJBMGFIdWdCSmcwTEx1TEFQV0t0YlVMakVGbm52dEZxZW8yd0drczlUajNMOWZzaHF2NU9mZ2Z2WE9oOFZ6bUZpOXBNSE1jeUZNV0l1aWZsM1c0c2EwbFlNemtIUFpmWCszL1o3ZG9xZlpUNlhyZFZEMjNJMWFOdEt1ZkJENEU0MEhqSHNLRkJ0c0VQMXBSQVBoTWFOYjR6U2RSMmt6OGtrdGpmSTBZOW8zSUpyRG1hYXllUWlVUlE2aHdhbmpLcHV0eHY1aU4ycC9PWWpSb0RwMldMU0VzTTh6cWxKSlduenNjL1RFWDF2clBYb014YmlwNFlZejRENGIxbEJOMUtNQlRyaHNTQzE4Y0dZcWFhOXovZDhQVmhxSjNSeTMwM0trcnY1TlF0VUEwS0NDdHFMQ2U1VnRMN0YyTENxN0VGV0pTWWIzN1ZhMzJmYUY4OHBqSUgwN0NPampiS09mY05VZk9mUUdEZ2s2WGNoM3B0aWc4eUNXRS9meDA4M2ZSNXlXZ3ArcTRBaDlyeGp4ZmxWaDg4ZjM3ZVNjRGl3NFI4WW0xb2p0YlVMWWx0QXN1UmpZeWRNY05Na2xoaUZLTFNrVDhjalFuY0laNEdOL3JlWjdFdXBKbXplb1BTQWVnZ2ZsNWhzSUU5V3AxUFBmWjBHVFkxNGFZdGVnd1RLNWwvdXVQV3ZzR2xOc0xvbE5LLzhaRXFZcmVkR0pyL1d0SnBHNU5Ob252aDQrdldSbHd1UVpDWHNhVXJZZTUxNmFudi9Yb0FINW5iNHdPQVhSV3JmWlZiYkVwSXUxNld6VlUvVUdBdlFpOGRSK1lteGZhQVRBb3JrYmliSncydWhKSXp0OUQzUDN3cDBBNk1LNkFKQTE5WTRIdjM1Tkg1bmNtL2Q1Z05iOE1WYWZOMFcvTXVrMGY0TzMrMW9SNGdKbWxZT1B3WEp3VDNJeFFCMXBqTnNZUEJwd3haZVd0RjdwMUlTcVZaT1V5ZVhrWUpjbkt6N2NQNzZaME0wTGxES2luZ3JoL3IwZTZ3R2sxTkl0TEx6WHhYTFkwZC9Lc1R3NmZEdDlhOTVKM0tqUzF2b1U5clY4WGlweDNTempRNW4rdFoxSUMvL0tBWDlKWHNleHZyR2h4NFUxRHkvU0VuMDBOZytwMnVaZTA0cndjMFJrN0RzNUxTWU4vT09wYjJCZDZMYUd6UnJsU2dPKzUxdXU5OEoxZGR4TVAzWjI0dlB3RWdYLzdjTVZ2TVgrc0N0NXo1dkFlWjIxV2ZmemdPcklBM1kwZmVYeDdYMWxPNkgwTERUR3JSc28zTE1iaEZQUFVSQjNyTXF4L1FDdGw2aWQxWnVRTkZ1VVNmZklZR2pGNkE2QzR1Z21DUkMrZ3NaOWh6VHVJN2xPb1g3N2ovRUw1N2VTMjM0YVBuN1UyUzA1Nkdqa0FKMWo5dzkzd21SdTQvbXRpaFpEUEI0aGZVS25wUFNmcXNyQ3p1ZkhPK1NCR1F5Z01uQWJ2d3lueC9uYytYck9CZHBtc1YzcHlnV01yeGwraDNmOFRKNFc3Wi9aOXJLYzZ0bDhYRnNyemtFTHFMbkU4VzZnbnVqS1FaYWF4aURWNUZycHI1VFFTdFFpNFlXOG16STcrdkQrdmpJUTU1alozV1dnWUE0THhmVE1SbitlT09Tbm9PWjVvcXhjcG14d2dHcmsrN1liN1lpM0NtZG5XSk5zWjU4OFRtVk91dkR1cWFLeG9xQ1l5NXg3ZkR4bitPSzBibU9Qa3puK3hCZlRtT21NUjkxNm4vcks4UHBKOGpPT0VvVWRCU0FyZDZnVXJueFBKWDVJL1dobDNKSDZEZmV5QnRqejdVMzRiY1ZQYy8wVEVqVHpFMFlWV3VlSnhqUkxreHoyb01DVHVKQ2ZzYnJDZGYzd0FyZ2dqZG9BbS9YY2hvVno4UGtEWVA0dW96ZVlNeXdOUlcxbDZ1K3BMSjJlNzVYVk04NXJORXB0dTZLSEJQOWJaQzNjYVBJYTFxYmQwYmx6UEp5dFYyc1dmSWV0YjNCbzR0amlncUdjeEpGUVJyUjl4a1A0bEt2ZVEyeFl1bmZvZTYyL3B0QkxLZnZ6Y2JMR1p5eUNLSVUvKzJINFdxNS92VyttNzN2LzgwQmxUa0kwdEVYeUdnblFjOGtZVXhJMkh4TjNtT2RCbE5wNkRRUzMvbjZBZ1UzdUFkdEdjUnRKZmkybXA1K0pwc2Z5TzZWUDd1ZUF6UkhqclhBYW10RUQ2SHYyTHpBb1lFeEhIUFFwWk5kVjlHUVllMHdvWVlmclpFYnZ0TFA4ZS9zY2M5T1BXZi9wZC9McisreDYrL0Y5UVU0SWFEWGJ0b2J6KzNmL0R5OU50UGNtNVMxQ1J5YTRPVE5PdjZNMjNPT1VNQWhweU8xdlFrZHBYQllHMU4vT2FUUEVnR1lvZE9DelQrSTJkcm5nRUVPTHV5ZS9MMDh5RklVQnhndjF1Z012RGs2K2ZzckJ1dnNmdlA5T1c3TmFTSUsrNVpZYTdwR29hRnZjeTNVN0xjMHBFN09RSnNBV09LL0wwQ1g0VnlQY0U5YmVXOWRjWWpQd0pJMHVjQUxmVFMydmVPRUEvNUtEa3dDTUhaOWJ3VlR6eDMreWpqQmFDSVQ2dzJtei81VmNHeEVQTW5aQmFxOVlOcnFmSzZhelN0eUowZURJdzd5Z3YzMXhQalJ4eHB3d1hxdXRRdG1Xak9JU1VQTVY1NENrM2lSZFlyVjFqempYeGZjQmRuTVhIN3ZZUy9jUWRGbXlmNWQ4SEh5R1N5WW42RnJVbkthTnhPMnNpYUNERWpxWjZkeEtkQUE4R3ZlTEdLSkpqcmp1VzRWd0pSZFVZeG1jMmt1L2QrUXZyZUk4MW1KMmI2YnZGc0ZjTjZSdmg5c01KNWgrbmNobTBrcWdDdjVmdU1jeWJ3UURzRHRrSE1kQnpFRXgzeUdqcjJUeXpvSE91Z09jTzFZQlM5TjRxbnRKWTdKRjVyWUNDN1p2eU1Zandib2JQNzN3c3g1UmVIeldyRlZGdkRMdEZJRjM1cElNckk1NCtJK1lBQlBtRXMyOVlrQ2hiR2ptRnZtK3lZcitCY0JvRmZBczI4UVlFRFJCcHBPYXh3andnQXE1TmczVUlyVmhraUNFdFRUZGo0QU43a3V2VUdBQnp0bzJqUHNrQWJiczdxQzNDRnZobC84elcraXFPZkZrMm5vTW83R3kvUEptb2xuV3FXKytwdlRCaDFVSEtQZDk1bTJDbnZXUGppdWRnTTFYSWVkMXEvdnZWZnFwM2VlMnQ1aTEwNTgxMnJCUGxyU3BONVVRcU9kQm1sN2dWeEVjS2Q5OUoxZzY3bm0zSWNtemJBUnVpWVpxUHJlSHl0MHY2a01VTnRPZ3JTMVJaMGgrSkVnVlpodVZHMFFzRUpDUXdmT3lBdTI1blpEczVjUGZGUVY2SVNmbjBBRE1lUDJ5MjE2UHVmV3dBeThGSUdmbU8zRkxGdjJiaSs5QTJvN1dBS1c4elZpQnpoK3VTOW9IZnZHZ2FCTFFFS0pBaHIzSjlMTldoWnZGWUZCcDZBTEZtY1VORGNTNU5oQzQ1cTh3N05jYTk2ZE5FNitQVi9qa296Q0hyV2ZUMS82ZWt0U3UzLzBBYkFuQTBqellZK3JpZlhwY0l4VThWS3krWE9CaTdGMFQ3eHBUdmNXOVhzY01BTzhDaG5Yb0lnZFB0RGs1M0gxalpuMDh6UHltbjJIeGdEcTlzakJHQ0ltRVhPbTBOeEZqcjRRNEUwV0kxWE42Wms3ckI3SVpkNUVCbFRGeldHZCtjRlI5cDFPenZNUWxPT3ZKWTBCSU42ZWFTWUE3UVZ2YW9jM01LODNkS2lORUdDSnhjYzFlQUhnV3A4ckZZQy9XUkdRQTRkZzMvQW0rMkh6UUs0MktjM1A2MXczSVJ0K0FTMjNLSHFkVDlUdnljdnptb0hpWWVZWU9VOU1KN2lqYlVOMzJLQzJKRFFrNXBDRnRvbUJDUDA4MkZYbW85UktUVGZXMkduUS9JemFSbmNXSFgyam13N2Z2Qy9VOWlDd1Bjby9oM09yL2ZMMmRTR3RqU3ZKRVJMRWRpd3gxM3lwS0I0ekVGVjc3cit0ZG9PbVNaQktxQjl0RFpxUW4rMzR2dG93YnB4b0Y3b2owUFR3SENrUUtqM2Y0cDF2R1ArRG5oU0hpUHJHWVkzakRmaTNISFN1OFFFaFJDUzRjcmFlR3hYQS9QMzk4TnYwNWVIZzA1S3ZlVnBoZGJqK3laL2poYTZkc24xM2U4UHdKUjA5bWsraUJwQlhObmM2Kzk0bDBCMTl4NXRpWTUzYjZ4THdXZ3d2NUlBOHNzUnhtemRhTHIxdm5qUEVFeml2MUw1eVVQY0NpcEt4a2cvanlZRFFDNkRBYXB0eTB1QjY2ei9WZmUvbEpsYzdMUDE1M1ByNWtpcmh5Mnp4RC9QNWtUd0ROVGdOZXlaQjA5V0RPRkhyRjR6TDRJaE0rKzlMRVRET2h5Z0xEYm1zU2Nic1VNcnRRTVVhQ2lDQ21lcXNTTHcwQ1pwQlF5OE5lME5vVnIxMGdpVTlxM1R2bVdtdzd2Y09YL3VkYU9XNXJ5c09Uc2pPMTB2MWZvdk5tY1ovSzMrZS9sdGoycC8xMStaTk8xMEdZUVJnZXhXRitqTTJkRWNTVHowb2lNWVd1ZjcwUC91OUlRbHp2OGtibG5hRVBtMXRUajd2bUdKL3JvYXpSUUs1dmFHdjhmSjFaYWJoTS8zZUE1K2IyaHp4eklVaEhnQndFODhaVmZFWHM4WkNKNGo0dTAyUjR3SDRPMWhhUitELzZreVhwaXIyV2JCOEdXdGZmM2FlVHo1dno0UnRmdWtOQ1RhOGhONzNJRDVFUWRNeVlmQ2oyNDdwK3JGcm5LNUw4T1gydXJENkd0VDFGOUU2YUZxN1lFbGVmVWRaMXgzZ210QzgwNFU2VjUvRzE3aHB0dDZZMWs4eE4xT3dZNUtBMWJmeTMxN0s2S0d6QVVPbWkyanVzSEdZZWM3dzE2RHpmSGp0Z0I1VDNqaStPUVJRMXNoN1BmWmZLbno2R3J2Mjl2dnNXWG05dGRjTjZpL0lOblFhMVBjL2lpdDFGOTdRM0x1WGEyc1N0eFVCOUdjRG5OQzA1aUQ4akVObmoxWHJ5RUNvUThHSHcyc0ZKUTY3ZGRqWk14Q0RPOXhoTnF3cjhwS3ByOW9rNkhFQU8zK2VRU2ZqeCtMWG8rZHRXOG1YeUxtODZONkJZV0tlcDBGTkJacjhNV2kxdFhJZ05vMGh1SVloamVYU2pDZHhpcDMyQW8yMU4ycmZrVk9NRzZBdXNHZjVDTS83c3IzOXRPbjNoanYyZCswTk5zeklVemNWKy9aQVBCZHhrb0VTViszTk9DR1ExbFdEZXNEY1UrM2pYZnlXbFJxQWZDamJHYzZSTytSNm5PRUs4NEh3MEIyUzB0NllyOWc3NkExcFRrbFFSNkZycmdTcW5mWTdFUVBSaStaN1o3SEo5cDdndkZSYmJIaFFwMmNjdUw1WnJMY2t3S1hXN3hLYUs4QzdraHB1Rkh3OW5UMzkzVDAyMmkwZ1ZJamJHd1JBZTR2VlEyZWd5emlYeWJFa2hpbEU3K3JOZDhJRU9aYUpweElEV3Z5WlpZYkRKajE3aGcwSmpZR2FPWndZMnYvVXZTUitJeTF3ZVJuNlBqQU9hMDlsTVozWmZBWE43YjR4M1BqUXgzMmR3c0FGRzZSYVFHM1d0Vm9zNzBkcjZBdlB0QW5uaFczd1FRa0FsSHJxRkhnNFE2Y2xRQm9MWVM5OHg0SjZPMW91WlBLVEJLZDhMd1BJWXgyaE1kZHg2Vms3WDdVVFByRDV4WE1teXlBVnRYUHJDUFlPdUI2dG5VUXVXVVAzNGl6dnZBcmsrZkNnYlgzT1VEa1FiVjJ3MGNPMU9IalB2L2Q2VHoyb3g3L0x0UTB6Z0Nic0U3cVBHVW1USnZ3ckcrcmhQSHp5OVNCV3gyYit4RXp5SVVUUVVvVzlQR0UyTGVsM1lXQUVTRmxlWnB3ekdVaDE5T1JkN2oyVDk5N29zWno5NTZCT1ZjcCszekdjVzEvUGhONGJmNWJaOCswaHQ3OU1Ud0R1YzRlTXlUMTdkSWhWaTRFc3UrU0lWYVpESytvb2ZTUGFCV3h3aVBmVDIwMDgwMmJJaVc0T0ZSU2VUOWk3SS9WM0E0Y2szRytMK0lybjFsMm9UL29kYlNmaXNNQm9wNkdoYjVpOU45ZElKWW1FZlNSNGFXKy95L2pVd3ZOSytWVTFpb0xZZm5odEZLdGs0VFdHa2NoYlB0Ty92alZJZDFUOHJWUnJoSzZaOUtuOUtNWHg0YkhmQlFJdjArcG8zN0RhU29BWXlDREhvR21UWVBZMHRmaWdHK3NqbWdRWkJEUSsrN285SGxQN3lqV2tMbDZiN1N0ZWIrM0s3Q043c3NqSkRmcEdLd29acjI4VTlMU043d3c1UGlJVWU1VGpLU1ovQzF0MVVudUhQcUJyYjZPQnU5b1AzaFlKMU9UbXEvV1B0STFIWThVWGZjSUJhZitmVVdleit6Ny9HdjhZSytITGJQUXArbUZsd0svWGtON2pzdHBZMTBEQWJuYWRCbzNIdmFvK2dxRWZBOFZhVWIrSzFPazk5azZDYi9wNUNnTWl6ZUhFcDNtcEU2Nm9id1hDT1pxdkxSYzVXUlZnYWZRNUo5dzQyWXVDVDNlNFF1eXNRVzU2RXJzbS9TN1AwVkx0R0Jwa2c0RlFZRWpqVnBGUExSSFlYajJSMldzaWJnMTdDekVVU20xd0l2OU9iL1VweTNYbm9EbHM0cWE1dU10bTZZWHZwNkJuU0o5eGtYR2hacldIakFONTc3bkRZNmkyMDB0a1daZjE5UHQ1M3BMeEcyY2N5VEZXRHh2Y0JBMzRXUkMzbXlJdUMxU3l4RE9hbis2blFkT2UrektjKzRaKzdIZkR0UXloVGEwQkNxWnJUWUxsNjJmdWQxTEFBTTB6ZTU4RDFuUGIzZE4yd0o5c2tLU0lBYzN6SHVvNzlORjR6TUhMYnA5aCtNNThBTmhwcUNYeC9LelZOOHdXblBGVVdyTWlpeXQ0REQwSHpYLzFFUGxPZy9Yc1FEdXoxV0w3cWY5Z2YzRGVrMGNPREtvU2JEQ1N5c0JvTC9LOWQyRjltZFpxalZnazA5cmZYY1VjZkZTclErQlRPY21xN0hldUR2VHk2K1NEUjlieDB0NGF5UC9PU1c3ckhhVTFPQjZKeVhrUTRSUmd1bFhyMVhOTWdudHk1RnpjNXB4Z3NPdS81N3YxVnE3Vis0MzI0czNRWjhnNUhDK2NnN3pPV3RTY3IzT3ZldDduOTkyUjBFamgyQ0Y3ZTNyR2F1NnA4aHJPbmc5RCtlOUw0SkllOHAwUERGcmZIcHdwdlpQeW5tUVl3TGpkOENYMVowUi96emYwbytoUnVVcTdvTE5nLzNUVEJReGh2eFFIYVpiYURuVVBrUmZibXlCZFNKODdjK1pSdi8wRmpTOWVaL3BqOXJ5djdwK1c2MUszZTBCL2FWMXFIem9talRXQjhQbk8rRXZ4NHNQYVU0UldRb3ZRZkJ6SFgwdnhEOFBmdDRqdldpdnF5eEhIaU12bVBYN3ZkVXJmQVkyejZQZncrR2xxaTk2QTArQjlPK1lIcnVSeTJxUzdrTk92NGpYVnYwVWQ5UVNYTVZEMnlROWxxdzNzTmMvN3lNK2ZpK2RmQTF1NWxQTnQzZkZxL1pKK2xjQnAvRnZYWDFsTjlLNzl6WG9tUlpJbTBkc0JQUjVlZXgyYzlQOUNvLzBMT1U5TEtZMDI2RGRQUkx5NVllU1dURmVrYjNRWkNkU000WW9ES2MyZjM3WFRQNzEyeXZxUkpwdjNpbzUzNFJTcHZWd1FOb3ZXZXkzbU8wSkhuY1pEdXpBVk1RcXp0ZDY0VUJlVnlqRnRGUUVwZ0Zmb3U3YlRjMXV1UkQ2YkJ5RjRMSHpGNjkrd0ZqYmR1WjJuZjV4ZzFwajlzNHUyY3BHNHpkWXp4Njc5R2h5L0x2NTM3MW1vamZTUm95K1EyNytuTG1BSHFwMk9EVHNDWWlWRDN3VHExNm1uNm1rUWt3eER6dXdYOWNNd083RzVKS3B3SlM5SlR2dTJndlRGRXlUdWdCOFpUU2V4dmNWTml3eHNscC8zdTRXK0x2K3MxTDVTN1FhUU9raG9WeFpKUVY3MHJmZXVON1psbktRU3ZoKzdtK0hjYlAvVVlZNmxnY1lLck5uTCtMSDQyUm9rcVZ1c1d1UWg1S2lYL0xPTElteVFSZFhzeUdYTUhQZXJMdFJFWjJqTThnbHFwemdCSXRNVWd6OFg4Q0pTdUFZdERaMEQrVDU3WGhWekNYR2RsM0VCOHhpTFd1cHorOGY0ZWNuN25zdVhNZnk1OUgxK3ordnF2ZVhGMUVlOHh4T0J4K1I5V3BtYzRtU2REUDBZTk1OZEVEUDhGTU10QzV3RDlQQ200eHdySlljbDVNL0RjRXZzdVF2WFdITE1aQkZQV3F5am5tQXFDelhaR3BoSjhTNEdwM2xKeXZyUHZINlo3L1Z4Q1d0bEJtb2JTUGRsTWFQOE9lQTg5TDgxMnYxT21GK2p3NGk5K3VNU2hqYnkxQ0VKbXZ4NXkvbG15WGRLNUloZmYzYTAwbm9peDA2RGRMR3VPcitGZkh2bk85WjhwT29jSzdZVkdBQjRON1lScGJocEwvMENycHJIRSt5WnBYdVg0dXlJODhIMjJJKzN4dFJzNU5jd1U0WXhMZVhoY1h1TmpPRTN6emxzdkZpZiszenRxbjFOYVcxTGZaU1g4YUlHSHJzY2x3MDZERGNoZk5ZZ3gyWndHNVA3ald5ZlZiL0xQM3NmUXJ3M2RscjhmRUQ5bzFwUHRHQzN3Q2N2SXVJNUZnbG1ySDVTL0hlUjF6RGNjR21mWnZueHJmZVF6WWZWeGZubWMyVmJ3R3hlNEJQdzFQWTI2TmtaQVFzVFhEQWJNck1VbkllZ0tRaWVlSHpSQW1FYkdnUDM2RjV2TVoxeHA5VUtqWWordHhSWmRIVWZSaEJxdjlZbWkrYmZLMnFmSjFoOTJnWmN6emNqd0Q1Q3p4d0lSN1BaaDg1dDh1YVArWHMyVXg0c0VSbTRkdUtyclYyb1BtMEZrZkgzR2RNYnZVR2d6ZTY3QVRQaTlkWkZMMzJYcjgwSkVialE5ZVcxeDVIYVRsQk1sbStPdmc4cU1SVm5NNzY4dG1RdldOK3FuYUlxblhQSlhPZ3VMSVo0Zm9WcmxnTWhsTDRJMG15ZmlkNHRFQmdCQ1NySEhBc2RhTmp6M2VFT3gyaU5Ha29VZERqZU1OczdZcjdRNUxQUDlxTEkvekxnM0RlRHR3UEg1ejV0bjFhZHVOcStnNS9hUUYzWU9Ma204RE93Ni83SXIvdFB3SmZsR3F4Y2N4a3BqRXVrTUxjWDIzQitHZGxuWmYrNW5xREpOYkd0T3Z0VnZLOUpMcnpGU1EzaHozVGZaU0phUmpjajBaOXczaVBKWGhEZkMxSzlQVm04RThjd3NiMGoyUi80aHRWVzdEdmg4REtSMmdOd0o5SUNNK2MxMk5mOTN3YkxtaE1JZnBONmxndkUzaHJ2NGUybm9VSHpFak5pWW9mZEtYYklNV0M4T2ptUmQ3TVBOa0dxdDFVWDF3RzRVajFGcXQyUUlzMyswRndudFlWV0ZNUWhDWFdZNXhVaUV3dmN0QnBGemhpbTZUeGxPSCtZdjlvWENFWERJK2NIQXo0U3VJWTdQREtNL1VqdzJrUnNmc05hQVZiRDZHYjVlV0YrUzByZm5lMHRrekJSUFMwS2xrTXhSeElWL05nQ3EwTUYwNWhVU3VUb2RJOTM5Ni96ejhGN2lUVWRxM2JyVHB5REhLNms4NXpad0RINHNHeDJsMnZ3ZitXMmZwOXpBeTFKaEozOTFGc3VDdk1nd3JjQmVTejNhOUVPZUkzR1RDd0QrS0hHUXFTTitzYjEyMXZqS2Q4L0JlRTJTVHVzNFBoQWM4YXBYVHdQRFBONGc1RDRnd1RrZDJsOFM1R0xDN3NPUERVVjkxNnB2MTE3VnJkY1cwMkhiOTdMUStxcUg4UVcva21pSTBkT0tpN05YM1BMZnVZeElPUHBLOGVGSkNueStneVc1VmliMjBIR2J3UGlGNjNOKzVoaDVUaC9WTVlKeUFXT3p1TEk2em5CN2ZneTQxbE1tN1BwUzFZYmJHS1kzVGRib21kUytQM0pHU2VkcWdPT2t1SEdPWWx2UEtLMllzUGVQOHpUUldnSjVNaEtjRU5rVVRhbUtQVXNsaGVlMGQ1c2N4elJadkUzSmtnVmM1VXMvNFpad3ZhUmM0bVFFcGRDejA2d0FialVUWUVYUjlpK0Y5azZMZlEzdWxzUzlFWnJYa3M5Ly92em1YZCtud3ZBZFpUcXR2azlyMDlyZFptT3ZBUm4zMFRzUlVYd1J1YWlFNkM3N3h6eU9jOXMzNTc3OGVwNVRHM2hPeWlXRjZxeDFpajJHSmRXVCtRWHVlZzFQNzlOM0xRM2lOWGFPU2Nseks0cEFRaDIzemlqZ0xubmZJck9BMG4xdS93ZStmM251VkdKVjR3VDh0NFFvYTZMV1RUME9YK25ML1g1ZWxBOGNvYU5uRmNrWk9KTkt1Tk05S0hHWkNjNVRqT3J5MVQ4bHAyRVR1Tkx0WS9sMk9aUnBjL203N1VLRTl2STdPQURpZi9qMjBKWk44UUtKSVN5UERXS2NCeVNRVWM3NHFiSlpzU1hDejRQVkIwM2oyQysvMEM0d0pxb2ZWQmJNc1Z4TzZtYzI1WHVlVjk5UHRoSEp4eFZDWUwrKzFjK3Q4eUkzbVY2azdVeG5FYUxoTWY3UlZxUkcrUm50Y1R4S2dqNDlTT1BwZG04VGlmYWV1N3dGN1cvTmJDVkp2Y2R1d3pmYjVDNExLUWs2a0xLTHJ6Qk4vWUl2QzFXRDR1N1JVZTdiWEd2WW1ZOW14MFh3dXQwN3pGaEFzYWQrR0lvVWFCdUNlb3NFbWxzYjhZNzBONzZMc3VGTXdFSXZwKzR3T0FDR1orN1hvRjBIZUNhT0F6TnVjbVpjQmJNVnJDOG1YSFVMWE1CN3NFU3VDMXozcExZVGdObDI4Uk44eGR5elhBUWt5Mk5hVDd0dVd2a1ZJelhDT29URHhWUXJZc3ZlUVRtVGtvNDdQRkNZSFg4VVdaRDZvdlI1R2ZKb3o1K2VTTG1Wb2l2RUkySEdWOHBDRkxSR0tDNnhueFkwM3NUZ29HK3V5NEtYa01jV0xWZmFWNkRIYjNCZUdCR3gxZEpNUmJmYVRXUUU1THIrQnhwRVpISWExcFY0bU1WTllRcWtXSkozUHZuQzBuK1FxN1drSS9OSVYraGVlc3hWQm0vTnVPeXArZk1HdEJyOFp3WjhxUmlQTU41YnpoUDRmUkdYSzAzUExvZlhmTUcvMng5OFVqSTM3cFpmTVRtZG5YTkdhVXdqNTMxbmJJNmdvalB4cmxQdmluNHlIbDlzR0hIdCtKamVmNGFUV0EyYXNlZE9UYVMreUpxRTFPdDZSdGYyYmszUm94VGY1YmxlMXZjWkZ4QW5QTzR1aWZ2ZUl3N1JOV1B4Zm10d1V6VFRqaU1NbDRpek1VTmNSeVJJQ2JaVEtLczRKS003N3JOay93QnZ1UXpQdWVuUjRxTFpUbnN5SzBVejRweDA5eDY3dWhMbitWRTI5QWdsWUxvdGNRem5kWk5jZGtQOVg2N0pPSGlobEJYeVdvT2hmb2QvM2N1ckEyK1krTkJEYzRpZ1hIWXZVTXZGMm9TakgrT1l5bDV6N2pZZ3hCaWhnVWVLeTVtSlRnZVJKLzlXUVlyb3pjRWxzOXpucWJJMFZOTXozR1JzNDF4T2xYR296NmZOMzgwbjRMOG5BTHpZZDhmZVBhaytwbjFZaWVDSE9zNGNxemR2WUtCTW4yNHQ5Z21xRGZVa05IZTg5bDF5RytDSmMzL3hENEJYOEgzWkVoajlsMndCRkVxRUxGaWV3RDQvZWlmVHppeXdXOEMvd3lPN1diR1dkT3pJaC9FSCtuZUJNNDBVWTl1K29ZdGdWZlhqejdrcWxDZldlQ21Kb1VCcmlkZ0I5alArb0orTUl0V3FDazJyVjBRNjh0TU1OL29UaWM2K3NiekRCSTBxK2VXNnV6RlVGcDgrU3hmdThTMW04VUE0dDJaelZmQnJadi8xbXhQL1dLMTd4Uitzd2Y2SUNreTJEdEVxczM0K1RqbkcrTk0wamFlUTVMY3BqMDk2SHpKeDhQZ3gyK0s5dkk2bm1OcDRkOUFqUGREd253eWZiTUNUbE8ybi9VbThNSmpIbnNhN1FTTmxZM3Z0TWlnbzYxQ1I0bndUQUhzaStlWUd4QmNkNVN0NTVwWGNRNHk1d0dySmhkUnMzcklhVUVmNlJaWDlhVzZkc0QwZEJhV2FpY01tNUhiU0tnQmxmOCswekhJK3dZVm5GNWxnWGwrTnNLVTVhcFBrQk5lRmYwcjU0dFhaMWFrOHNTZXR2TGM2L1ArRjJaSTRmTU15MC9QYVF2d0ZyalpuMDZNUTRRWEtQS2RBL2dISEdkOGtGbC9qOFVqd3gxMmdmK0RmT1E5QXo1MExxK2RnRG52Z3JnbitEUFBlVXE4YXIxd0YwS3RMWXJDZUZLSSsrMWJZbzNIMEIzdVFlVFJHUW5lSXJFbnNwNGJhTXRkczJleStEYnU5eDdOQmN0aWpnTEdMYXNIWi9XTVhFZHYzRnJqdEIxQi9IQ2kzMWRZVStndHMzV0crQUZ3R3lGZ3BSbXVkekRUdm1XOGlMMHc0dHlNRGQvWjB6V3ZGQWNHWFlRc2Z5bnFqanh0K2diMU5ib1NxQlBSYytCWTRhY3AweVBLTkxZV0dHSVM0SWdwMVBMcE5VT0NZOUF4cStSemwvYlZocjRQdXF5V1dmTWRha0ZQTTdHVDJWU1J5NEpZUHFzWEt4Ry85eWprKzQvNzdDWE12QzQxSmF6aTBqRjRuWFZwRXJwdmZkRFpXdkRldmZnM0swS1o4T2xvQTdWOWlPbWlLT0F6andNWnp2ZHFuNTJKcWRaY3EyK1pDR3V4RjJXUUdNVjByVnJ6QXViMnJLNHZhclczWTQ5NnZSdWFRMWNMUlY5KzcxdzdwNVEvc3JnNjZ4TnYrZ2JqTi9YYzErbTdDbkhIaHVNMzJsSTlrbVovNm1WblgyaVNQYytZVmhuamNlaEw4TTg4SEhlZThkL1FYRVdtTm4reDFrSHpLWWJaeSthdjdDZTZudlNzRGpyYUxsUnByTUR3WC9uN2wrZm05Rnh0ajNzazEydURPUFpwR2hyNkx6YURqa2dnc1g3U2VmS3Rucnh1RWpUakdxVnBTVDl3NnNNOTVmNE8rQmJyY3JQVXhXTFh5TDgvZ25PVTd6OThrQXVuWHErSWFZelNjL1FzOTluYnRmUTc4WGgvS1Y4cDh4dDM4VHAwUXViejNOY3lSb2ErQStNUWVhQmx4NitmN3FlQ255OUl0WC9DbW5mMlVuek85S3dNT3NBajFLRDVKM0w3RzY2SHVLRzU2czh4NHg4UFRtemk5NWtHdU5TbmxUOW1kZUIrWXU3cnJ5dk5IVmplTWRtR1R1c1hqdHROUEZNeUxFWkorUGttTHl5aDMxbDhvamJQRUt2V210cnZVNStFWE5DT0FCdDRha1B6dU5vay9aNjlSMnhlTmVOeGgxaFJwWEZqSnJxZFlVWG9lL1hHV2hlNTJnWTNDV0I2dWZiRHNXKzBsVkNPcnkraDlyL2ZYZSs4R2N5TzBkaGdTZC8xZy9sakx1VEM3WVVQNHYvV2o4d09nM2J0MDhVMXkySm8xcnVReHFjWDExV3F6MTlIV3lEWHpRQXNndlRuUDhCZksvNTNDVmNrdUlieTJTOStYMmY3VGVEUjl0TkFiYWNjTjNjTWdiTkZQOWE1RDVhL3RRckM4a0xiR21ZUkl0OXBrV0E1eEtIYVRuM1ZUbDJhSjFIYjliYWg4UnB3STlKNzllbi9DL3o3VERPNDNxYW8zY05uM3Njc1ZtRyttVDJucjlvdHVUbWgrckhFeC9qczd1Q0lmVEJYYkMwOHc4ZjUrNWp0Ly9SWUpzTXYxT0FJUE1zZmZoUXdXS0wra1lTT01xUDdrZTZyTTR5ZWE1STZlNGJwSmtGUG5LRE8wM1RNYXlaTUZ4RzBEMW5PWXVqSEVHYllyUFNkNlg4Sy95Yjl2dnFpbDAzemRkQzlOR0dXa0hPTnlkdWttcmlMdTNSNzd1RDlxRG0zSVZkSHZodVA5QmR5UDRzZS9iZTd1TUN5M3ZWMVhQWFhERHM3Nk9SOFlJRXFHWHVEZmxRRGN1WVJ5KzJUTzlhRzZYVzdwb3JHaW9MamJZS2JZVEp3TWg4N0RYdW1jdk4rcEhNQXJtRlhkODRmNnJwbnVxd3hZbG9TQ3pFcjgwQk4xbEk5VVNiT3VFdmYrRU5Zd1hwNWwrZHFlMXUyUDFkZmovUDBuVDM4K3Ara2tadnJQL08rWXE1dkd4NzdodG1DK3RGMDlWamZLbHNmcUs5NXl6amlqVS9OdmNaQ2t4M3F2YUJiQlRGcHBsTXI2cjZBa1Nsb2JIUE42dW5ZcFRiUmJsems2NEFhMXFKUXYyTDlIWWJKdFJQcXU4UFlUZ3BZYmxuZFhZYlA1elk1VUVuaXFUSWM5ZlhQTWpMSWtxN1A5OC9FUjB2cEc5OS8vYkNHcmJoemhsMVd2MVhFRnltUzZQUFh4RHJEdkRiTVlzVjNhZG04RmI1ZjZGdVpKR2phRzY0UHFDTFhYS05sb1M2YjYvMUs1Y2hqSHNmbStuSDVuTEEzWmpOd2hSNVpJMWdDSjlvZXE0ZTExMXpRczZNeVhUdEovV0FaZjNyMzdJaWQwTGpYVSswUHpFUGsxK0R4UUJvNmszeFdvYWZ0c0VIbTcrT004NE5wbnNsempHZGEyeGszVE05YXdUc3cyblBlaTV1R1Rtc0RtRSs2cnU1Q2NNcVFJR2IxcjdwekFyTGFETHlleVhSeDVuZlBTSmhCYzZqUS9DdmJ0N24remxyOEc4M05QSmlkSi9DczhqazEwMXdNWms4dm4xWURyOFNFMU1LSWtIZU8rd0hjcnZCQitWbGxaeEI0Sk85L3g3Vm1oaHk3NFJ2dEQ1d1RoWVJHdE9PelEzUGNwTy9rYVFzOEhwMzhuUW91SzVycjRGaVg4NHVuTTBOTW4zaWR4Vk5aSEFXL3pXd2cxR3MvY1QrSVBYZi9tV0FhbWNVemtYRjlNR3h5MXJ2S2JNeGVtcHVjMjFZV1M4U0UyaEZpTmw5TCtqbDhKbDZjeFpHbFBBdE9aOVA2MUxYTDkvVGQrMDNQcjNGcWx3WHZNSzgvWmpGaVlMUTN2ak9zVWF1ejBwRFYreUdlQTk1NG1CM25mTzdjYm4rZTdhMGR0K1I3WDc0M0pxZk4wQnMyUE9kQTd1S1BibG9SNXJyTGtOK1A4N01ieFBZU2VpckxSVDY3QVBVMTZ0OW83Ryt1SzdsQ3N6eWE4YVY0em5ERlovNkZYV2hDcjk4ZFN0bUV1dThwL0tSY1Z6cStaQml6S0lqSnNRcERYYjgzb1gzRHFyTDNYSE1kcU8way95MjdoQzFqSEJlOGJzTHhyY3ltRlREOWdJbDh5bUpNeG1uTThQYWhHcTB4MDZEUE1Fa1FEd2dNTHVmRjRKcEhWYnJRd00zTSttM2RDOXlLSmMxcjNudUUrZjBaR3RPemJtNFpOOFRqOERBbldKdzdhd3NvUnE1SmNEd2toZm1LcHRCaGc3NlArNXIwZGZxY0RJL29nZTZKVGFSNjhUbWVjNDVWQlhwTXdYS1kxN09kTm8zMWovUk00aVpnamNUOFJnTTNuejliZTZyMC9IeDJPR0d6amEwRjU4a0VQb3VSMnQ0R2hwNkNMcnRzVEFpeGhkQXF6dnBiakVmcmhNdnlFekVqRVA5L1JJL0tZaGl2Vy9QYnlVa2N0Y1B4b1ZXbi84RzVhWmdXdFlQV05OOHI5aGk1NWhkZ0ZMZ0dKdDA3Q2w2T3BIa1BQdGl2eXMvd1IvcTIzU2dLWW1XVDY3K1hjais2eHRDellQdU9uNzlSRGEwbnB1VTBnNW01SmZqWFRZYW5OZG9LNkMrNmRIMkRwSDVmVXA0UGo1L054VWYyM1hoU3hOTFNad0dNK3hvWmRoSXlqRVphcUJ0STkzcUtuS2RGTG8xOHJ5bTcwR2sxQmc1ZmYwa3N3RWQwd1FyYzRCL1lXMWsrbWYyYmwvdlV4WW10QXczYmVudnJzTWJ4QkhRTVBmV2dJQU00RnRtY1ppVS96Y1A2dWF4ZjhPMGo2MVNhNldWKzZBUTNrdU5tR0k5ZW5YMlYxZUlaM3JkUndBMVBmVU5YeFY3dGQwVlBDSEExQ1U0NWhrcCtEZmQzNjlmVjRIYjk4RHU3cTkvL1VTeEZYWHloM0x6UlIvckc5K0VONytBVHVhSWRLN2hDUzMzY1Ruak11SGJZVENMMzhlMkd2TFptNFI1Wnpaakd4bXpQZjc1ZmJ1Q1ArR1BkMnAzT3RMQjhuTWRscDMzdE1adWxybVVQM0ZjZVEzM3VXdHlCajFoTDQybUZmeHBKZmw0V0cvRS9DRS9oRzNxS25ZTUV2OExGWEtPZjU0REZXV0VTZzBhVmE3YjZoclZHTVNKQmJDZWV5bW9iSE9zdnhYOTZubXZ1cDc3VG11T2V6WEtaWGptSGczcC9qbzk2dk41MUhlelZQWmlyazFrVVhwZUxnbGhLQnpuQlRZNXRrZUtDS25Jb2tDVDg5cHJLcnhkSlFzTmVJdmVXTnFaMFhXNExNMEk4aDNoTXJZZHpHN3JEcnVkYVVjMDVvUzdua2p0YWpJZWxQR09UWTVpcEhjMW1rUWJMREY5VU5ac01lOVUzZ0VOc1FlOHYxNzRHTEd1Unl3N09EZWZpSUdGYTRsaWdaMjZGSEgwVEdsSHJVM1FNL29UWmticDRZM2tzNTZkeTBmLzdjVFBYOEVFZjVoZ3pMQUo4YnIyYVdpcmQ3SHZBQjl2dmtxN1FsOHJ3cW95cmdzVjhUcXZCdGV5Zzc4LzRqWVo2c0RSM3dmSjFVMUhUVlgwSGRIeEFDMjNRMFpxZWF5YlU3MlMvU2ZQUDBqeURsbUkxVEQxSE9RSW5hVWVycUsxSnpoQmNtVjIyREx2aE9XUnp3bkhFK1ZXaHh3UHhINXhKRWUrNGpEZFpDbWZEbjRVK3UyK1F1Wi94UUVOTmVJRmNqVEROaXlmTzB3QzZacFdhTy9YenZCcDRzMnQ4dWlwZ01BbzFQNFlKRXZYUWM3elowNmZZR0pndmZidHZab1RYTFdIdjJReXJ5bXNpMEJNNEl0ZHFzQnF2U2VnN0ZocExub01hdDMzMUdRK0I2QzhrL1M2YklUM0J1K1M5S2RWdWhMeHVBdWNzOXBMUDBlV1VyTDFkd0ZWWW5SSUhTK1RGQjFLdXpmWUxNeU9aam90ay9TYXJVVzM2dmFFaTVtMTVIWGxieUdHU2ZsZlp3ZnlHbzdjWWwzb04zczc2ZUs0MWppM3lmcWQyeDlocExaQmJ6Syt6NTF6Q1hGWnp1QlljR0N5ZjFEbmVYNjYyZUJmV3ZsYjhLZUlGdXdVNmgvZXVnL2grY1ErcHd4VnlsQWl3Q0M2MWVhTXNWaGQ1dG1TdUwzd00xT1VtNnRjcGl2V1U1dWdGbnZVU1AzL0dRei83SFBzRStjTzlHall3QjFxd3NlQ1RSd1grT0RIL0RHdTFFclBsa211VmNkaC8wbmtSTWUzSDVxeHYxR0JQemhHZjk0TlpsVStjemF0WkY3MjMzaThkTy8rcDlhQy94N3dNMDdkSTcvUmZQNENIb01BMWhKdldpdm9zd2JmSnp4UE1LUWR4ZThNL1Y2Ly8wUGtjZXhKOFFEK3FvTFZUcXVGeW5tVVI0N0s0ZnN4NHR1SHZKSHRBd2o3bEdETEdOLzA1OHlGTXEvYys3VG40YmdFWFNyb2lia1ZOT3dwaUs2VjV3Q2ZaeFFaeW84YWRlM2RDdjF1b2QyVTJ2S2o1QjdsRHp0c2ZTZmNyY2oyd0d6enBCWHNMdmRBVzhWMDRQNS8wbnEzZDk4OTVEd3FPcy83dG5mdklUa1FmRURSYVhmTVgweXNMb3lCdUNUeDhoZ1VzNENKZVpIdFVHUjhwNS8zQjZ0ZGE2eXlMSjZ2aEM3WTAxcGY0VElJTSs2bjZjeERqL2crdHU5Z3hZck9PajhhLzZTaEd4R3RhSmI1bG9hVnlqUWNIR1cwU3BOb011Y00xQXExRHRyODVUa25NWlNiOWJxWlZJN2l4SWE4TlZiSmdmbEJ3UFE5MzJJRzRNdzJhbzAwbGg3QjYyT0FtbklYWisxamdKYkkxZ2p5Tyt0Z2d0bzh3czhEak9PRHhCUDBkOHhmbkNuckJxcG4vKzlKT0JJK0UwUFRHYWo1TERkcENNSnYxZ05wUUhUdnlwKzQxUlBQUE5ZN0Q0Nk41NlN6Nm5QUzhOa3VheXN2UTBWUFVNeVBmMlUvRG1JRCtQY3lMcG1LLzZDbU8yZmR5UGo1N0hjejR6QTdVRS9lRm1qYlRDQVpmcTZNMTQvY21PN3prZXVPNnNKdGg1VXppSkxZaFZ1VDNRL2NiMk5oeHFZK25hWlB1WXNxNUpsUGVENEMranVoN1ZmVzE1UGdkTHVyWUpLaFF4OEh4cEJSYjlIdUY1NTlCWHoycmh6Njh4bit2ZjRPNEtJczE2Qm1iUWR6RThmdzAzZ3VLM0p4TGUvTlpkVDVzMkNweTluYytSM1oyWHBHTENDN1ZIcUMzeW1ZVFdQeWJZVHNIa3ZOZUVycFVoUmsvcEFTcVZDNnhaWEhFSjYwbno3WHV6YUdLSER2OGJGTTdML2E4eVAwQkY4enJueW5ONVVPbU9TZVpTMEhNODNFczFHOHV0ZitwWEdxZ0xYem5IdjJRUmxJWXR6ZWhvNUJBMlJ6Y3Q0M2t1eXpwQUpSclZsd2ZPVlNqSFRZbW41VXJyVVBqUU83TkxYM1gybVJjMHIzaENqZk54dW5uQ25oYThQR2ZrU00vUGhjNWtEQzJOOVdmazl1WEF4cHIwTFdTMU1lUXFXdlYwRmo0TUYrZ2xCYkhoYjZQd0tpV09RSzVmai9qUVNBZXhQeE1iOE5zWm4wYndBUlh6YXA3YWtTdzA1M2lwcm1vcWlmY0c1Y3hyaFYyZnlkOVhoNFB0SlVBOE0vZ1owcmNHWmwyZHJYZHFvZHhyT3VmK013VDB3Ry9zd1ltelE4SFBMOXBxQXV1NnN5ZThtY0xJVWRGc2E3Z0hxLzluZWlPdjdEK2RnRW55Zm85TCtQOUZORTRYTFdFMXZ2THBOSCtYdEI3S21zYjhoa3F5ZnZlZUs2NVJJeFRNdU9jNUxhTjZiTjA5aHlERGZaYTZFbnp2OHQ0cWJuMkJ1ejlUN0xiVUhlN3N3WjFpdHUxZHJ5bnpIWDVNM3RkQTI5N1IxMGF1TDRuOStZWmNCNG43QnJzV2RTSVpEekNSWjUwTnVmRHorOXdoeDM3V0dmTzZSTmkraXZhelpmOFMyRlBTY1pXM1BaSVhqODdoNUtmVjlaQmN5Z2JxMjc3UFRzSlZMdngrRE5RWithNHdYb2cxVDRhdEIvK3gvcG8xZDdYNVJHcjVEZmlXbnRGSHBlOHZwelppU1B3a0dkenRlZWFkWm1PQS84TzQ0MEE3UHNHT2FoUjBwb0JQYkV1bS92UCtUak4yN3JuUmRzSXMxd2JNZi9POWQvV2JHWW1tMThUZWVhM3R5N24wZWZQSWpBOFFhcnRXWjlrMkdCNUpOUHU5OTNSUC9sbm9hYml1UmJqSU81cEc5K3hqOW1zc0dRL3ExWnRSbGFuNEJybnVxdnR4MXlQd00veHpidkNuTHZxdTBOcVk1ZENKK0x4WEY5c243eEo5cXZQYlgvaCt3S0xsV2tmNWJOOG9yN0g3V0h5Q2R4aWpBdXhxemZ1NGhzb2ZGL29uaU5XOTZSN0ZiZ0FndGllUTJ3cmc2VUg3a01sQ3IrdG9FYVB4a3JEbCttbjE5VjI0MmZ5bm1lMitYZExuTUhuZTQ3R2ZVSUxNM2swNzkrbjhYd0xiYXpHZ2FDbDlTTjA3NXBSY0RoRzlwWGF4VGZHQTFDYTZjM1hFSHF0SXJZVzY3V1Iwa1dJN2JubjJrZjJEakxjZXdPclg2ZVkvcmM2WWRvVFF2ZDVWb3lCLytkd1U4aldCUWFpM3RpdHhIUnZjdzNPbXpwakVIZGt6elY5Q0Zjb3I1SFd6c04vaU8veDl4eGhZMS9TcU1sbktsanZSWEFPZm1aZS9jWi9jeExiTWRkRTRUUDVPWTVMNUg4Y1owUHRBNXVCYUdwUk5TZFRiWXl6ZlAyMlBuWkFmbGIxVTJ0Zk1yT29jdlhadjJzY0hNUTJ4QzAxejhnWXVhd25Ya05yS3hYZktXbFhWZG02RE45Qmpoa2VFL1NMZ2JOR1lmZ3FpSWNmbzIzVk0zZWhhOVhWdFJyanB0MG9hVm9aaHdqSG9EUEthK0RzdW8va0dKYlRtcjZ2WjgzeUdYM3VxZG04SkdoUkF4YThKM3hoWm11K1VGdjBMamk2bk5FVzZsVEFPL2E4RXB4QlBIZGVEenFndDV2Q05Wa05KZUgxelRGV0Q2Q1ZBZjdVYWJXdzJpSTBud0U5YXByVFNQSDZaYmlxelluK01QV3ZSNWFqTE1CMk14NUlpWDZCZE0yaU1aMXdUckd4QkUvSFlNeWZ1ZnE1dG4xZFU3ejRJS0VqVUR2SG9MbFlFZ3BkNVc0VUJlcjBubjBsdFBDNERvVFY5OXhoc1VmME51NTJ0Ni96aVFxOVIzVmFtR1BJMzVOTVRQYlcxQWhla0c2L085elJjK1kxUjFOUFBheVIwNEs2ZUJEckNUTGEyM3ZpTU1tYXlsem8vbjBpVjNLdUxWaklBU0RlTUlqZ0VhVitmaGVxVDluekIybk9vVnprQnFTNWN4Z0RCb25sOHc1Sit6MXI1NnQyRXFSYXluV0g2RGtyWXZjMnZGYWY1NHBTSExDdEhkZ0o0T3Y3T24yUGRjTG1SaWZUMEdqL1FzRERSSDNGT21KYzJYd1BndVk4MHhsQnh0Y0g4MDhwMFh2M1FIQWNOdnh2cXluZGgzSThtaVI1TSt3RU5hM1Y5OW56NFhQbWhlaTk4V2VaUFYvVlJQM3JkYkRDRkRmdC9WMDZXRjMrM1ZUYitJNnl6bnRjc0Uvb1BsNEdjVnNKZWh5dmxObHJxSkZKMWRVTFBtbEtjNmtnYmgxQmF4czRkck8rRS9jelQ5TVJ3Nk5FdVBQOHI2SWVKL1U5VXUvWnNKOWtiRXNkSFJ2czZFK0YvWllPMzJUd0hOcldkMXF2eUdrdFEyUDZwZit0K3ptNEZrZC9Hdk5uNlgvei9yWmNFZGhwTCs2cmx5azd4SHNrWTNjSW1EekFjY2FNODh3M2dDOXZCL0VJdFZYTk1Pa2JKdkVOU1R5SHNIYzl6cVhyUEcyQVQwMkhPaDJORjJPdXBTVDZTMG5HamRJMEc1NnpCM3NmeEdUcE8wOFBqVnNLenlzVHQ3ejUxQ2RKZkxhbVg5MzVqalVmcWZvR2c3Nys5alA5NjQveHhQcFcvSzErejFLQytHbks1MVJLUEFHWFlnN2ZIUjVEeDA0SE0wM252WG5HTHhqYkM5ODE0VE8yYlpyZm9TWWs1a0RPcjgzMkZZOTdaZnlyYm8vSFl4RS9kMmtPMnZCZFJBUlBwcWN5TENuTVV0TTkyaHZPZmNQZXl1QUgvd1JiUmZkMmc1N3g3elB0L1VYZlJnTjNIVHBxZC9zK2Y5NStIei85R3RpTmYzMmZMZjR4VUxiYXdGNUhBM2UxSDd3dEVyZlplbjVKdjM3NWtYcHQraG56K1ZQcUQxdlBqVXlPWjU0TzUvSjd2RHBuZnhCZU9Wdkg0ZEUySXVwWGwvNDlPa09TT0lXSm9SOER4VnBSLzR4bzNNNzBONEJiRTNqeXVhWkh2MmR5aklxZW5PN0ZBcmNiZ2JQR3VObE9ZdGVuNlVqZzQzdkRodThjSUlmekFEc1BmZXRkM3dnSjROMmxlQkN6dUxYeFBoWmMvTlFHUDc0dUc5QTFhZ0tud0YwMmExTDRQbUNxNEJtdGJFWUk4dW5sNjVUbU01NXJFV3BQZ3Vhd2ladm1RaTR2Umd5cmtlbVZpL2ZCZE1mcHYyUGpzQXRCbTh4TWNUTVVjUm5rOVFPSEpJS25VVTVQK0hWcXFhUlJveWMydzJwN2d4eTlzbGFKSER1OUt3YVYzdTgyckRXYmZjL3RQYzFsVG0xM1lMUVhXUzA0MDNGNnl2SWUrcG1SclprMEZ3MldpQVF6anU4LzVhRUJPNjN0VUkveC9ZSW14SkxBR1pmVzNzampDbzZ6R1VZWTNybSt4dU9Nb3lyQ3l3V3Z6M3l5bnJPdUVackxCYXE5NGR3anBkbVNTK3ZMNm9yeXNRanY5Y0k2ZmlKZXVWaEwvNGlXNGZmQ2RYTE1HK2ZCUHRrVDhyeW5KN250Y0M2dlI1ak42TTlYVTVkc3VhOGw0WXUrMlhwajVjdHJwOUZ5eDJ1Yy8vZmlIK2J6SitPMjZUbm9IaUl2dGpkMStINC9xcVAyWWQ3TFM5dzNxdlhxT1NiQnZkZnpjMkFRRWQvWDZOV1UvMmZuM01KcmhybWpQcFBYNFozRzZSbXJ0NmRPMXJEL3JhdCtLdGZtWGQ4NXl4bFZ6em1zVVEzOVBZN1h5dlJnT0k5MjhaMXNTbnN5QmR6akREZXRsYVQ5QUR6Mzl4bndTS3hnSDh4YVAxMlY5ZklDUTU4anUvM3paYXg5L2RsNVh2bUdmbnhoc3h3SjlTOXZoajVEenVINElzOFhISnN6N2VpN2EzTHhPdVBuLzlQLzlyeXVXWmVTNEQzNWkrcFNQVjRiVitqbm8vdmlyNTQ5d3dhWlQ0UXVjMndUUGd0VGpIL0FkK1BZWGxOYkhjeTBCWmJtTDJBNVBjeVFPaEJuTldoT05waHBkc0I1OHpEblRlRis0SEl1MTlWSFl6a2RMbEZUL1Z2VVVVdCtaamJkdVoybmZ6aU43dGFKZWQ1bnQvL1BxTFBadXZhbG5FOEpYMmFMWDRQajE4WC82dm9ycjRuZWg2RnFiNkMybWMrZ3Bxd09DclpNMUY0M2JKWW04MHNOckc0Sm5vVkhPYzZUOWdhTlJieTVaLzBkTlZvRHo5U1k5ZjM2Um9zZ3grSmFENzlycDM4NzNXS1ZMUEdDSk53TzNxMXJPSFphSTI3djhueW54K3h6M3pBSk50ck5MRVpodGpZcTFrV2w4ZzBYRWNBeHpqU045OE9oaG5abXl4MzlGOGR2YlROZmtmNE5hMkdkZGpDWXQvRm9yUGhadk0zdFg4bFdqbHMvZnk2ZW9VNzJNdDdzZnFTai85VjdOblROelYwWVM5dDhMZlNuUlYyZHpTcVg4MURSVnhLOGVWTDZWVUdxcmNLZXRRK09xOTFBYmUyZzFoZnIrNkQzbWlBM2lyQ3JiZEM0dFF2aTRPR1lXOGp2RnhIeEhFdEswKzRDLzhvUnVXWWZPVHJuclRnY2Nhck5QZGRNQWJ2TjFneHNlc2FqTzk3TDhYVkNydlowMnN2T3VLRVlSZ2k0SnlMVTBjYUFqVGNtVzV2VkxLYWp2TmN0UGl2elBvQ2Z6cGZoTDZOMnFtZVJJS2JyOExSeWxPakpIU3VsY3ptd2xYKytqdmZxNjFMNXl2REpGaG5ZME10Y204K1B4R2pVNGFhRy90WExZelRpem1PV01OWTN2bU1KWG9rcW5HakduL1I5bHNVYW5KT1Z4aUNaNWlPTHFSbHZJUHhaMkhMZmZSVnh5NHNNWDFXL0V4WHpLM0dkZGIvanhYMmVCMlg4Szk4YTdYNG41TDNnWU0zK1hQbyt2K2ZxZXI0NTg2amYvSUxHMFJFNWgzaXdaSEdhVEo1MXNrNVE3d01PeDk1cmpsY2NaM3BkQ3pUV3pFQmxQSXhWUFVmZ2pLQnhNSHVlTFZZdHdwODd2MFlubVA3czdhZDlKNHFDVk54L29iYWNMdGkvdXlLUHpPdlVOWjVMdkl2TmFhNG1PR2VncHB2bWUxMXdjTUU5ZDhtUjhYbFU0WU95UEpzOVI4ejZ1VC9lR2xPemtWL0RUQ0hQamw2TXdqUEhBdS9HbnJlVWc1ZmppZXE4dVhmNDJqZEs2MG1RYXg1Znhvc1g2UnFFMFY0alkvak5jdzRiTDlibmZsUGdJdURkVFB5ZXVRdWRjSlh6RHdqdWRmYk0wdjFjY1hiNHM3STk5dHorTVg1ZUZxNnhoR2ZxZEV1MUNheVNoZGNZUnRnNHpEeG4rSXV2WFhWY1ZhcHZsSHBMNjlzMWprWlJxK2swVnQwd0xFbm1zellaWG9YSG9BV01WTGJQSlB6dW43c1BsNkJEYTJMQ3pnZlVoS3I5U2RGdWdVOGVHM2FFRER0bE5hWFN2NHRjYjMyMlQrT3NabkRqUFdqSDBBbVhUTVBmWXRqWHR3ZlAwdWxEQmFraENab1dRVHJEemhiaXRKVGpiVG1QZVlrREpidTNJTTJ3RkFseWd6eCtBNzFpM24vSThJZUZYcnhxNzhOYzYrQnNWcnJpdldkYzA3N1RPb2FHdmhHOFRweHZKY0dwdHNDcUVnbjg2V21kNTVFYWxjTFhmU0tHUWl2NmF0YWZCUTA4SmNpMElOamFVaCtBbDR0TWMzZmdrRVJnQkYrNFJocHlVQlE2aDhiTGVKLzFPem4zVmNZVHorTUI5aDROUFhsM3VBYXA0OUhZanQ2SHpIMW43M1BBdU9FM3VFbG9EaXJpRlBydVdreW5EZTJDZUNqQnhhRVJ2TFJsdEI2M2ZaMXBUYU11U2FRd3hUSXhFUE81bzlBeE41VjFwTjk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE5OTQxOTk0MTk5NDE3OEozdlUzdHZNM3R2TTN0dk0zdHZNM3R2TTN0dk0zdHZNM3R2TmgyRTdPalQzVWc2VzVDNVkxdFZkMXdldHRwMEhjcG1jK29udFhhTkp3ZTVBaXB3VnhCM0xORkRmTm8raXowRnlzaXZlMG9LdFI1UFBsdWtzUDBadXM0Ny9sOCtJUHgzN1p1L2tSdXRiR2QxcmswVnFsZ2kvOXJXazNzRUVTTk5iZ0hnV3ZyYS9hclN5LzZaRTl6YTl6REMzVEdxRHhZbGJueis2WjZkT095ZkRIMjJ6UE1KMnNoZ3ZYemJRckt2TDhNY04zVHVrNmNSMmVERzhMR2prOSs4aHh3anVjQ28yaXA1ZEh2R3R4anhPK2wydXV2ZUNxZnhNNlhMbW1VTDV1dWJZVHd5OTQ0OWEvQXJXZFNKMEwwZTgvYnFiSVVmWmhid0U2UDVoeDUxSWJNY1Z4VlEyaXpub1VOR3VQOWZEZnBuS2lUMHRqQWlOVVBOZGNCTEcreGgyaDVhbHZnclNvS2ZnOHM3ak9ONmEyck5NbTc0YStEWXdER2JnMGJ0bFc1ME5HdEF1YUZ0TXY3S0VkN3RsYm9WdEwvVEhUV080bjVxMGNUTEorV0tjdTkyZnlmbWY2aXpYZm15Mit4KzI2MExuQk1jMm43RVZmMTV4UlJSL3ZROXB5Skh0ZlhFZng1TGZUUjJ2QnlldUgxdGNsRzY3ZjR6czF2WFQ0YmtscktIQnROaTlCZmFuUlRtbHNYdlNyL1cvZHZhVXVrcjlhWDBxR0wzOHdacjBjU1Q4dGsrLyttWDQ2MDVxdWZiNEttdCtzYmsxemEzTkRiWTNBRUNEajY1VGhWOHdOVm9lL01yeWtvU2VEcXB3eDEyYU4rZ1phSStld0tPQ1VJaHlIVUIvSHN3TFdpY1ZxLzg1eEZXampZNk1kb1Y3ZGVCZDh6Z2FyK3VLcVRld0tibk5GekRiUUdCZzArRy9HTzVJKzV0WTlDWHhtMldkQy8rTUZxMzB4V3dQWVhrUjlpRUVTVDZMZTVvTXVsaTJlSmROL0JPeUwwVTVENkt0QVR5WFQvaFg2OUkvWFgyZjNJdGZMcTlIM3V4TVhVUmNiK2JCZUdlamFrUVI5VzMxT2JWeFNnK3d1ZlV1Mlo2UjhZWjBlUlIvdzVlYldjMGRmNkg0TXY3Mm1rdDhUejdER1M0c2cxVTcvMXUrK2hnYjVZTXkwZTZyMWJ5cjFuZXJoVjJyMFNqNkdGNWFKQzdKY1dtaFZYTFVKVjJzY0N0ZVdPTlZzTG1BY1JUN1gxL1BQWnJudmRlMnFobS9ZNjJER1oxQTcyaHJIdzAzb1dGRHpDR24rb2s3RW5DckQrRElNUHRQSTZ3Z2R4eXV4Y0tVTnZLNUZOMUh0ZVJCem5UV2plLzU4dVRZenY0ZTl4UE95ZXdwUy9yelg3MHQrOXRVWXBzalJHNkE3Vm1VUEwraVlCTEVOTmJ5Ulc5RHp6SjRSNXZmZytoem52Y1pPcGI1V3dRNkJEdTgyTklpMGJwU00vMEdxblNEWGhQdXVIVE4weTNyTVFhbzFnaVhvVVFzOXB6ZWgzK3diN1EzSzlub2R6VjFabmNKNitPaHFMZGVMNzNpQVhPMU1MN0Q4bnJVZDFObGNsT21YODFtN1I5OS9xMXJMOU5MOWs5S2NyRGliZklhOUJYVVR0WjNDakhOcFhrZVh3VWN4RFdneHc1Tmh0TUFuTUg2a1hFZHhpb3oyUElUNHRxci9xcTM1bk1tajU2aHE0Wk1lTVk4aUZROUp6K0xJNWRDRHNUWXYyS1pibndNczUzV2RNem0vTFJYUDNKMS8zZkxUVjlkankzV0NYeXF2dytjUDBMZlZOT3laaXJDMVFkUGFCVEhyTVpYLzNwNEZzWDNFVFR2MVN2a0UwN29PM2Rjdi9kNjIzWm4rOTMvLzhmLys0Ly8rc2ZUajl6Lys2NC9nVjdqNXg5Ri9YMjUvSmZGL3psYi9uL2h2UHd4WHk4MS9wbjVNL3ZpUFAwSi82Ly94WDM4TXhvMXRKOWIzdm8xSXNCeXV1WHJhM25mc3A5Q3dFMURBWEw0bS9qRTZEbUt5R3pTOVF5Y0dKY0l2L2U1UW9YZVBiWk1FYWxzSjRpR3hERHYybmRhYXFlbXR0OGkxSW1Ub0RROTJwaGJodUxVTFQ2dTB4bkNIbDFhSzFjTUd1ZjB0OVJ5REdLTFFXZWlRRFdScDhOdUZlK3g1KzhHOGZ4ek1uMTh5aGNaWlFlWFBZVkZQa0xiS3luLzdOU2pnd1dyeWpsM3BlL0NaMVZTb1dvcFY1NW5NMUlsMW1qV25vYU5vRUZId2Y0ZUlxOHZYUlY5SDBQbGIydHNSV09qV0s5MkJiUGRyZTl5elU4L1pmNEZKS1A0NVpzbGJ2S3F1SFgyYWdYVEw5ekFBRlVPdytHSkhyWEVjS3RqUTAwdlBUcThWcU1NZDdQcHVBZWtNWFZwTlJhNTVMTHlITFlzVUNid2J6em1NcUlVSURUc2RxVkJsTFZUVkcxTi9PZHl4cnVIMFM3L1RFanN5Q1VCSkxZL1N1VldhVGs3Ky9vbzEzZmFOOVJHckRMbjJmZmFjQkUyTmVHbUxzNm0wVXVSNFo5Y2VuYWpteTErYmRXZ0dTMUJ5VElUYTlMbnlhN2EvSExGbW1TVzdZbEVIWXcwNkpkQXQvcmFhRHBiRGh1ZGFTcEMyNWxodGlTbUpvM1A4dWhwMVdtQXhmcncxWnBQWWpsQnZNWHV4RzluOVpiL0ZxNzk5M1NTZVk3VStjQThiengwMlJnd1JSUkJYNVI0c3MvTjF0c2FpWWxQczhOZDhoOGZRcFpheWtPbGx6MFB0aUFZVnFqeHF1eHExbkYwZk8zYkRBNlJRTitIVGVYUnRKejVNRDFnUmRwL1A5NHdUa3JQMVk1SHdTK25lZXQ3QmN3NTczK2dleE5ua0hiTTg0emZhOUxtMFNaYzRyd3J2bEpVODhYa0djMlpIWnJuQ1BWUkR1eEhCUmtNb29FTzMwdU1UYnFjUjM4MEtsVkcyN1djZVdMWXIyOVZINC93NjBGSDFuVllXaVdabkpyWVhZdHJaR3d0MWVoclZtb1FyZFNkaHhrRFVqc3Vxd1pjeVJPME51U2JZcW41dnVNSk5lOE1yZlBUdjJNU3IybDdpbUh4QnppanI3TlA3NHBNQlUwQ1ZBQktNMlRNYzZ4dWhFTXNuQ2w0dVR5RXZhQllMQ3JuOW5wMkFvcnNhSnI2N3Bsbkp6ZXpoelduVFNIaU5ZN1Q3UGl1eWJvYnJzTlA2OWIzM212ak8xNTJudHJmWXRSUGZ0Vm9EbGZsQjN6R1YwR2luUWRwZUFNSzIwejc2VHJEMVhIUHVRN1k4YklTdVNRYXF2dmZIQ2xzTHA4WFptbHBiMUtHWjBYQVh1dWI4RXBydGRpUjdUVWxaZHNwZkcvZ3crY2duOGZsdlpJcThwWDFBRXNUZjBXUmh2OWtRWmZIN0h2TjlreXRLcDhpRmY0ZXE5Y1dzWE9jVG50bmtLRWxRYkFPN0ZzMmEwZExjWVo2ZFVEc1VHTzAxWG9wSlVJNUdnUTZWeWRYWnN5NFdkUEF2L21aM3lHS2FEa3gyS2dIWUVIdHgrYk1rZ2M4NzltYWs2c2ZMblc5dGlKc21ZZmYrOVV2ZmlCcGhUenQrbjMzZElaVTBCdkhtS1VoQndYaU9WV1ViMGxpcnQ5aUIybnZQWEh0THV3RUlGdFVpWVd4dkJzM2hHcVZLRk1URGxlOWF4R3RhU2hCUGRwNnJyUWNPM1c4SUdJcW9MeHJFeXFMZnBMYVFaaUEwbHJtQXVxdklJQXEyK012VjcxNko4c0ZQWE1qRXppdGVaL0hWRzQzcENveHNkSzlDOVpHcDYxb2t0elhYSmxVbHFqa2NHU0ZkbWVOK3RYQmZnaFdPMnFiTTNsK3JNTWwySHBCQmdHR3VKZ0trNnpzaENacXNvaFNvVWZRNm42amZrNWZuTlVQSmJ2cTljSVdjcDJtZzJvMUJSNkJwR1V1UHpFUTBpdTBHOVpXb28vSDloNm9VcDB0STZPeWV5RFlhT0I1TXhiNGZ2Y2JQcWduWU9sbXU0OVhzc0prRXpSZ0RuNmN1dmd6U2RvcWNjRTN0M1B1NERSTm1BNVhIVXgzR0VJS2JkZ09xazRhKzdCdFZpSFZ0d2Q5THhpaFh0QUY5NDdERzhZWk5hdWY3U1c1OXp5YkhuaHZmYjFaQmxUVmVGRDQva245M1dCMnVmL0w3Zm5sYjdRYks5dDN0RGNPWGRQUWd0QStQTithUFpuck1ZNXdjeldCRktOMlgwSDJjS1pIR0xuT2ZQbDhxM3NWVGhncnpuVENodGp4akZYS2VwbjdQYWdTOTF5K0Q5T3VVKzNNVmpmZkFyQkdvRTg0QWJoR0lVNkNEeWU2aFlzOWt1Vnl0OS8vV2Y3cDEzZkxFWUZTZWlsRk9KaFRJVnpZTjgzWjdRbEN1aWlaVGZXclE5eEhmMzNINXlPUnlHUm1jN1VWbUYvSjdMN3gzZWg3WStXVzI0WWJpUDU4dUNDSXhHWUFjRDNMQllHa2RZZHE4TTEyYXF0aDN3ZkxTMUhKK1Q0dXBPYnMxQ2NWUnczbnVOKzIvTmFiOVdYOTlEWEYyT20yQkhHK0tYZnNZZGhocXpYZGFjOXl6RjJpc1JYM0RXaVBWUG9iZk51QkhzajkzbVA5RGpyNzRoTFU0K2J3OUUvdnQ1WnUzSHNRUVowZSswenErZElMbHFFTy9GMGk5YTdybitvYWlVTC9KVUM4azhkU0Rnb3dKdGNjTnp3bit5YWROc2pNSjFldW1SYndiNkhneFBXR211cGpxSUdnR2RaVTA3QTFkNmtmb3ZZcDlaS1lCUTFSM1RqN3ZtTUoycm9wcmdBMzlHSFpKZ2d6NzZVMzFWbVlhd0RWZXhxME1MUkdrMDZWNVhDM05kSEh4WEFheHJmb3UzU090dnU4T2FaelplalBJMW5kSFYzem9wU25ZcTljb0lGQmJDblpNRXN3Z2YweVJpOWE4RGdsK3oxZHRFbHp2VnNLWkMrSTJaeFhiYlByZnV2dStZYmFvWFVXeHJ1RGV0YTZBYkhjZUdLclcyTFczMzJmUHl1dVZlNkgyMjNjVUJiK3RwdGNtOTRVOTlKMVdBMUcvZitselBjWTRMQjEzM21MWktiSVhHOUV1VE5sVW5VQlI0NmExNHFpWlJZR1Z0TlJ0NnV2aE9xVGZaUk51RytZSDgwa0RFV1AzalMxQnJpYVlwamhMOHY2VUFabkdSYjl1VFYzeFNiMk05YS9FaU13WkFUeW4xZW9iN1ladjJDbUx0M20xbmFITDFuaFdtbW9TN0hsSnYwdDQ5eGh5dUQyTDEybXUwQzNzZDFEWjJMRy95L2JWMWZ2RmhoMkZNU0Mvb1c0Z2tHem9HbE9sTEFyVTRGTkR4d2ZIUEYweGpRVCtxK2tiWDFuKzNMT1BHZXN0ZTFkZmdPRjR6Qmdaa0RNQ3BpUEdaUFM4WW1jM08yUHJRU2ZiVzV3cHI1MGdWaFBpazNDY2NjOXB0YkRhSW9PWlppS0dEbDlYTVdybGlQczkzZitpTnNrbTRHayswN1NpOXpHOGQzcW01eFVvY3dtbTVNWjB3cG1peDdlWno3YjBqR0hEcnBwWWsyQkdsbytIczJtamgrK05uQm00d0Z3UUJUMXQ0enREaHBpZmhjZSswVzdpSXJ0WnpvUmVaSUNqT2JicU94Wk0xdHBHUkh4Z0tPYU14Qmw3M2VtNTJYTTJMYkpnZFM1VU1ka01yQ0dNN1FEWVo0RnhEbjZ2d0xoTTkrRVh6NWtzZzdSNDN5MUFtdmFOSy9XZW1zaTkybFBwZFhLdW1sM3BPdFBrZnliNkh6V3BUOUtPTmVzWFBjRldqQ0Yrc002bXhNVjF4WlFYbndyT1dmcEhxMG8ycTBjd0dmZDdGbm52UFdRU2pNWWRCYWFNdmpLczNIOTEyTE5ySWFKcnNIVCtxZWhwbUo2c3VaZUdNSEZKNDRCdU1ZNEJ4c2FJVGVnd2RRYllaOHpXelpBVHJXbnN3VmtHWHlTWkFUK05jUmc1TFJwcjN2Wk5rbE9sY2d6RDh2dmxiSHIzNFg2cWJWcmQ4Z1J6MkxOVFBJUHBnV0lNUTlmelIyRFl5WGd5bW83VWRvSlpmMkVkTkljS3NQTjM3Y2hUcDVDUGVEQnhZSzBEOWhsN3NsaDhnVGpRMEprS3hQbTFWN2c1YkF3WXFqMnFPRy8wZWdMMUh2V05GdlduNmczL3ludVBrNy9FbHB6V2c3eXg4c1cxdHhsVEZMQkV6VmZySDJuN3BEWUV6Rks3Ny9PdjhZK3hFcjdNUmk4UFl3eXV3eHoxcHlGK1dUMjBPRG4vNk1uWS81R013Q0orYzYxVzMwQXBWaHRNbVdJcTg4N01IZlcxdDM1RG1nSDRBa3Rra1FtRHIyV0VqR3lxVitReEhPMDJLZjBXK0lrcTVadWNEWURGSDBiV040eXhldGpnWmtCdHpTeUkyMDBSdndEandFeFo0MWx4NGxUclZiSEt5RE1ueXpENTNsTkRad3dVWEhsbmp0Vld3bnJvUEg0YUN6UjJlT1NNdTJ3NnA0QS95dVAyOEFqWWc3RjJaRGlBUG1lbU9Ma09zNC9BNnNtVVR1eFczekJiOEo1a0dBSWZ5dHdyaVNxOXNBL3ArMkRzR1BhY25pbGVoK0Y3NXNKNm50UmVxcEcwY2t5OWRhZWVBRmZqRHZlZU15UnlrMCtmejh4N2tudXByM3NwZHVKQ0g2dFZZTjJOOE1BUlRJbU5mMlZzK1haai9WbnNYMFhHVUxrMVBjWHZ5U3R6ZldUQzdBTHJkSkdwOVlpY0EvRUFRd0ZuSFppNmMvUTJ4eVRTL0Z4bU1xTVU1MER0Y1lNN0FtZGtiMC9QeUVDV1VmTk9wbDJ4WGxnMUFTZjB1QW5oUnpEcm5qTFkySTN5bXU5TGU0ejFtODFkYUZTckNZdCtSYkhuNUNydEFtT3YvZFBsN0VabHhwbmkzbGhjWUxNcS9ic01jM0FsNjFXNTduRjc0dTdQckh1Y01EM1Z4Q0djTWx1MUNISkdVeHgvTGNVTnpKZTFpTyt5dWo0U3RwUXpRVmJzMTQ4ejVZN3oydHBmVWs4N3dTVU1sSDN5bzZScVFqaVRvM0lwWjltNjQ5WDZKZjFheWJqKzcxQ0g0N1h6dW5nWXBoSldtUHdSTlhpNlAwUU5ibkRTaDJFMTM2ZGxWWjMvc1l5MnNuRlpYWWJsbWd5Mi94YjViWms1ckdhKzlTY3cxRUl1bk1ERVlON2YyZ1V6MFhjWml0L2VlczZXaU44Uk52bTNyZnA3MnlwNXh0a0wwOFBGNzg2MENFTnZkeGdGUzNPTjNETlZSSWhwQmdVc3p3bVRiTlZaTDZ2OFFEMW1ORDFoY1UxS2ZiYnNzNHkxOUxiQzRabWFsL2V1TjdabHRtSWxmRDkyTjhPNTJmNnBtd1E3N1FZYUt6YTFuUy9qQjlSM0phYjlCNXpWOE8rQTE4cjhFOE1zMGJ5ZXNmVTZIbytYMmdudUxmaWZlZTNMSU1mS3Z1NWZ4d3g3cmpiQm5uSGQvL1kwZmUwczVOYWxXTlA2QU5Qblg4UUVlOEpvS216Ky9qVE9Gc3ltckViMVp6M24rTXFlT0dkdkxjWDFOeGxLYXpPL2x0LzNPYU1xODhNbkxLa2ZZQWIrQ0VQdUdTUHRwYlVxMWRobG4vc1JUSzZWL2VNL1p4OGR5M0hVT1p0d3lVL09idnJreHpHMzlzUThYdzFjWU5NK0JqUlc2ckI0VE15VlFVMG0xaHZnZTlYMk51aUIwajdicDdFTlBkSWk0OWgxMjV4ajFzQi85d2l3bHdCV2tOcnRHR2FSSXJ3a0RWQ1R2Y2JjSjlXUHlHYkRwSi9mVkRpTFM1RzF5Mmp0OEV3NUNxWUx3VzRDYXFiZDlkdGI0eW1yT3cxbXdjdEhKdXZQOGdFK2F4VXNFUm00ZHVLcnJWMm9QbTFSVEFnMkxIb1B3TWh4NmZuRWZWcExjM2UxSDMyZGtkUmdEREtRVCthTURteDJLMlBIZ1ZvVktNR2lOV29vRWVCQU9QUHJEZndjcTMxM1JIL1ZYckMrdzIwbXNNcCthdDMrWGM3WUkyYmRVbXA3Z3ZUc2VYYzRaaXkzQXBPWU05NmNQSCtINDV2eWVibWMvWjdWL0JiRmVmTUJueEVmdkIxWUQyWCt0SDFhZGVKYjhUMkxqVmh0RGprTTk4Qm1XQnRzbHBIMXdOcy8rRHIvbUc4dTRESk5ncGIyRVJRMWM5YmRHWExnL01FNlBJWnhoODNpMTJYMXpKbUZHSi9CV0NXSllLQmhqTVB3NXgzS1k5V3BOODdaZEJsYlE3VWFGYWhOVkNwRHllQVNHVmFEMjRqS2V2QkliU2NvSnNzM1I5OC9FQXZFNXVOcjU4T3ZmeDBXcnFueFBzbSs5aDU1eTc4N0RRMGFad1BMRWN5N1lvY2NBeFgyY3JZL3FJK2haM2dneWM0cnBYamJzNklnRGttb013Nkd1czhnbzlCdFV4dXMybzBKdzdvd2hsdkQydkdlZUdhckdCYm1hVHAyUERFcm1MRnptMDJhejdhVDBJRFpXcmhHMElUYUViMEduOUhXTTJZZmoyRnV4SjZiK2s3ckdCcWd6TEpEMWFwYndvN3NQZGNFRzhPdmR3OHowQWsrcHJ0L25UOFF0OUlUelBSYjh2NVd1MDljaVEvcGR6S2JORUR1b2pCYnNTWHZySi9OYkcxaGp2M2QwYmU0bzgzZXg5b0NPU2dLblVPRDlkS0ZEMkp6TDhDNEJYaWw0UTY3Mm9ibTRuMmRhRzhUaHVkbXJPb1gxN3lhWmNscGJTQXYxa3Y3bTgrbzJwWDl2Tm8yNXZHTVNCVnNobFdNdzVLMWtISmQrSHB0VWFvbWZIODlyakFUZWNFR1pmd1ZML1g2cGpuRDBTVytDajVmY05IbVlkVmtPQkhINmlHbkJia0RPelBQZXdudWl6Zit1NUJEVVh0ZVVBNDRacmJLMklyN28zdWJ4dXhDUVlybEk5UVB4SGJ6MHYwSlRESFlwYWFkQmpIWXhSbHkwQzRBQm0zQUU2MkQ1VkJ3V3lTZVNqYVgraHJWR0EwTjh2cGIyT3J6bVhVejh0UXQ0S3JGbVN1dzdtVXo2MEpGUzZ3VHk5SHRQZFJUalBiUmQ2MWRzTHpHN2kwYng0bDFzZTNBQ0ZPYXc5YnNNM1JPdjErWXhlZHI4eXhpN2V3ZE1EdDVpSUxLL3J5OVIwMHpRc1p0UEdZdExBMlBuYjlQVjQvRmsvRHIyaFBTdlVlOWt2TXMyT1BKS0dObVJrMTdIYWdSWVZnNWk4L253YXpXeW5ORVAyZFl6ZHBhaUNFSEQzOXVrNkM0bmFMSllSYzA3MUpUbFBDMXo5Tit0L1E3NWJPVHp6MXhabXU5NFRsbUZBQmpkVVJqbXcxdUFqOU56anJLNTlwOFExL3cyYlFaY3V3RXpoY3d4Z0czeFJySFE1aWJDZ3M1Q24xSHVRcUt4RDR1MllybnFSZmJNWENRQ0pWNG8zME1KTlFhYXpJa3p0NWRTd3BiZHNGR3RWaThuWjFscUgxbnF0c3dpd0d6SHJDR3FHZHZtYklxZjBkeTZyMDB0a2xwTE1KbWVHSGVZNEVjU3lsaUhTVDI2OGxNYVIwVlIrQXJXaUszWDdISGh4R09MZWlEeURCaVgrQXB5YjgvTHJHdEp1RExJQlpnYW5uNS9wdXdzeTZEMWVLWUk3cVArd2IzTHgxdHpybWN0c2pSRThIUkEzT0E4alpBaXRHMDM5SG1ubXNmNzFzYmZyL2RZUlRDM0EvZGMrSHFIV2JiczJkcGVoQmY2NytROHlUQlptb25vZE9RWUF4dlRDY1FYOWxIaVhYZTluWGczVnFFem9ISVhOdDJ0V1VRNnd1Sjg3RHRkNjFkcUxia1A2OW4rK1RSZGdQczR6MCt6S0oyOTBSQmFxS2piNW1kS05ubFRJRloyRVVwUmR3Q1Ruc2Z4cTg3RkpNTm53TmI5SHZhTG1oYXl5QzJqd08xdFlNNmEvVnpTRFBVM29NeHJjc1Evd2ltMm41SEkrODlpMkRnbTJqZHBhWnR1VkVET1MzR1g1bWV2Rk9qZlF5Tk1FWDIwSG83K1MzcUl5UlovWStNRDFDZmVlNlFCQTlXSzY2dnp2UFhLUHVDdjNUSUV0K2o2dHVGMkh1TkJKZE96MVRRV0tpd1pqVmg0UFBBQmxmZm1ta05yTFovU2EwaHhEZkNCc3ZISjFMMU5WQ090Q1BjczFidjkvaU5XeHdNUlFVNThSdGpNWHR2czNVNW01TW9LYnMwRVNpVVJjUnpEZzAvVjFaanMyZ2lGNlB4anFvbmhmaFF3VXVHS1lHNU9BUHdMMW1PbU1XY2ppZkJPVlRPWjBOVlB6S3VOWnJUdFphZjRNUFhNa29pTlgzSmFUNTdUMzVnbnVYRUdZYUlyVWNoTHJYTHNYa0JpeTBWazFLZkZLNThoL092RlhKWXR2NVc1S3MyZmQ4L1R0OHR6VFBDZUNLaHVIZlhPbTZRZ3hwdlRidHhqeTEvTSt3NDdFSWZTTmp4cHAvekIvQXpBRmpQQlkvRFMvdGNia1locjlPdyttVnBwb3JOZUtidHVlY01WekxyOCs5bzY3RkIxUHRpNU1NNkZPcHZ1WTB2enNXeS9jbnkyR05vdFBmQk5ZN01qOW1JRk5UYkpWUm5ybkFUQ2NXU004VUp3UER4WjJFMUw1TUFONkw0enYvUDNydDFLWXJzKzZMZlpiN3VQZlpDVEd1Vit5M0pFdFEwN1JaVEF1TGxEQUp5aW1sZ09rdFI4WXp6M2MrSWYwUndNVlVDVTZ1cmUvbldYYWtJUVZ6K2w5OUZKUStTK2ZvdG5wdHJLVkhjQVY3bEpmdlkrT0FhK1Q3V29aM0NIcGJ0T2VDNmdGZ2NHOUZBaVdmVFRuMFVDZ3c0WDkvQXNTNmRJWVg2QnVlSUpzcnJSYVh2VXRLeFV0bnZXUXpUaU1JZlhLTnArRDVTM2p2UGFqb1Y3MGVISEMveDlNa2w3KzBWdUw2bzlZN0h4aWFJYmRDL0xjVkdBaHZCY3V0Y204blJNWHBReVNueXRhenZOcDYrRXU4cFRJbmVXbHpqckdFeEprR214dDJ0UnVjeDdoZTVZYkd4YWlqd0VpOXp4YW1kZDNYWk9XQ3U3TmhjRXU2Y2NjbDdud1F4alVnSFJ6N2FVZHd4TmFsN1ZkVFc0L1ZIcUN1QzVydjhiYVZjTm5iQXVST1BqZGhEZElYUktLbXpYbmc5cVFGamYrMDFITVpPNmlPOFZISlVPdTZhUllPWXhqNHF1Q29kamFHaGZzb3hrUkIvZEthZ3M0eTJLbXNuMjVkbFBZSHJnb0t1MzBxNkZROSttM2w1UmlkZUFiK1Y2eDF5Ylp4TXQyOVd4TFFKVGVUOHQ2QTJvcHp2ZGZzMGpPbStxRjhRNms3S05aK05GV25TMHpwckY4Wms1M3VjcGQ1dlZQUUVPVlYzODg5cXFqeXVoWVBYOHpWNHBNV2FWbDE5YU0rMUl5ODI5OWg5S2VRMER1aCtGdUtCQWdlL1dDOHhLbXZEb2REL0FtM0t2UDl3RTdkbU94OEhCM0RBNCt3enM1enp3VjJNaFp2VWpEUUJqenJQeG1GOGJUZm5CdlhjWVlQRk9rcG5RUG1zWlBkRkIyN1ZYUGtDLzF4MzBqQ203NG91bTUvamFmbDlYdHVBL2w1QmovRkp2bTllbDMyNFRYM1RIVklzK2tVWDZoSTRiTjhmTGFpRytkN050VzB6UEEzWFZNVXU5SmNhVWdOWHRYNEMrcnRjMTJMQjh0NGdwdXpNakh5T2VWb1JuV09VaGU2VXFKblZxMHRlMUlPNklJN3RQUms2MFhjTmdwd24xZDdlT1ZmM2JNeVByRS94Lzl6dkFlcGowb2xkNVZ5R1drck05VVdNbnlSdU45bWNESjkrbjdGVVBYTWs3Nld3ajFSaVFMTjFYZTE2M2lqTS9iK2g4eXFzNXdhZW1MVzlFVUxrR01XZU9vNXBDbkVnK012WURSYTNpM05hWWg0U2tocnZSRzlzaWVWb2xkcUNXWHdac2YxUWFBQ0ZGYkhMQlhHZ09yNk5Cb3YrcG9KTHFiei9Zc1hjNWtqUG9KRFBRQnhwd24ySkdETEhWSFEramFISVVaNVZhakFpZHVFNVVSSEhXTTBoditVN2dHY0kzWDVkbkpNbHY1ZjlqYTBabUx2dHZjemYyTitEZEp0akxFRTd5SW1DZUxlc3hCaDAreFIwTVBYSkZIeVFtdjA1RmhnZmNuNjh0blYwYUlETGlocGJKZmZ0ZzlyTXk3NzNmSU45T0FwMEpUeldzWG9pZkZmaVZBQkxVOGJsWk9zRThOejZhdFhyRGh1ZVBsVTVoOWljZDRPNG5lQkd6cHU4T242SzVWdmRmdXZDR3NVWXUzYjZOcEcxQ2U0bnc1OGY1a1FVV3UyVTF5UkFRMkxoSVpvTVpvWXJmVlBVZXJXamxWalBiQXgrOXJwaEpIQ1ViTjhBekJXSm5ZZFFlTGZoTHVldndMcXRWNStxRlhQWDdLSHNXV3g1VWYzZEZIdGFqb2VDbWtzSkQrWDJXWTYxSWZIazk2bmhkUHNSV1F5QlczbkorbklLM3k4Nko0ZDZ0Q1JXVm04UXVCM1FoUUlOTis0ajExZWFXMndPc253WHZId3MrdTQvR1FsR3poeDZTVUlqa015dTNIdFdkcy9YaXZ0bFJVMmh6MkxFeXRwRW9OUGtQSDlKdmZZQWVmMlBldG9Ncjd3V2tNVmRvamFReDFWanRUckJIWE43eDl6ZU1iZDN6TzBkYzN2SDNONHh0M2ZNN1IxemU4ZmMzakczZDh6dEhYTjd4OXplTWJkM3pPMGRjM3ZIM040eHQzZk03UjF6ZThmYzNqRzNkOHp0SFhON3g5eGVDM05MclBZKzdFQWRJei9mYS9mQmpsempNRWJxOEhWQ0xPRjN5UDJYbzVDdEY0VTZzVGN1WWx0NVB5VHowd1pzREp3eGhmVUVPSnNaMXdXT05Ea1hNSy94d1ZsMExTKzNURWZ2Nmo2UmpXWFFISEx0VjR2dXViOFVqN2VFSjNCK3BzcTVia1ZzM0RQTko5RHZRcVBNaDR4OXhyZE1uZXVWdHFBL2g1K01HSFJNZWZ5V1l0ZllCRG9GdjNzNXhxL3lHVFYramxTY3AwM2ZjZ3Jyejh4MW9peThDVkZyUHBnWlQ2UnBmL0FjZUQ0TndTdDV5elhya1MyOHpZYnYyRFcwdkw5YTFXZFNySVhXMHI3N2xmZy8rYjdEaWpQcnByaXVMWXV0TVJyU29EbmMxUFVybUhUN0ZGc082TVZ6TExCYzZ5MGE2cUJoRHhoV01qdk1FeDZtR0prcHNXaGxQSnpuQStCRnF2bmNFejhpYUpKNzVQTTRaMFBpWFl2WFJIWlU3a0hRUjRyYjUvWDVhdUhqYjFKNytvMWlValU5UVk3dnBWVmV2Wlh4bnJKUFdWbS9yYTRYVVBHN3hab2NtMGVRY3dpL3RneTdJTGdXQmQrd2EycXBEVDh3R3Y2RW1ML3JwQmYyYWN2WDREVmo4SXVRT0tQY1B6WHo5RXhEbFo1a1hiNUlYWHprMFY3NFM2cjR2WnI1WGwyODVPazVCRGlsbWNSV21NVmFyc0RyaXZ6cnlkQThkL2h6OEdUc1F6VDhVSHN1d09Yc2V5YlBwU2VacjhRb3FUa3V5djArdnRZNUR2SXI0eUp3bUoveXBxSkdQcnNuM3ZzTUkxOWxEbWFhNUxrKy9xM3hsRi9LV1M5L0I4cjR5dE9lVlMzSlpSSWVadXg1cGZka3poRlF3MU44bGM5VlAzK1hkUkFQZXJoT29wTERuNjZEbUVtZ1Uwb1dvMklOdXVsYmRDVjlRanpkYkFUNlpFcVEyZXBaZmFxK1BqdlRRSTgyd1dKME5meGwzZnpqQWg1T0hUeW1QTGRUak14OXBZY1UveXlmditveGlKckhxRGdqTDY3cGRBcmZmOHI2cWNrQnZ3SSswN09jQkZ2T25MOUxVOE11VnF4aFUrRzlNbXlRN3U5VEQ4T1d1V1p6RTNkTTdVSnNUUGI5SWo3ZUcvTnpUZVoxTEFZbHlGemc4Y1AwVlcrdDNzWkdwQlFyUUZ5eWt2aFE2VEVSRVdzcmMvWjM0SFFzWHFaVm51Sy9kRnpkZmtxYXZVdnFZWklyOUpuYm00MGgxeWpIYUxlSC9hbzdyNHZaZlBjdDU5MVBNeXdkMTM1ZU9NbjFjYlM3VGRDOGNGMHFZaUY0bmVrSVA2T2NCOGg2QTUrUDREdmVwM2x1SGF6QWp3UytzNHM4cU5uMld6M0xURWlUKzg2S09rcVdDN0I4TTRpZGZaQStUTWZ1aU9WdjBSdDdWNkptb1lxRjRKcmJ3MlZvdGRNM3FMUFlqU0J1Q1M5akV6emxDUUp2K1hkUGQ3Wlp2UWZHOXVXM21mT0I4SFVwMW9RdTZxY2V1VTdGdTEwRWFlWWZzbExqUlBReXIwN0pPK0s0VmFvTkJDNFR4KzBHOS9UOFB2WGlTY0VYNC9maDI3eWgxcnV0dXRmVWZaOU5tbmdhNUNtTklMNnN4d2ozbCtlZFVET2N3SFdkTk9DNWRDcTlDd3U1YUVUaWtBWnFzZUJHbk5QZ293dmNRTUZwTCtQRGdGOHQvYW5ZL2lwOGZxRVBIeEdGV0FmNGFydy9xYkU5SUl5VnNBamIyaDcybHFsQnZiSnJLM3ZlSC9SQzl5ODF2ZkxWK2ZHOHZnTDU3ZnZGc2ZkWXhJeXl2c0xPOWl3SEVYd1oyVHVjaHBhNTkxT0J1MUgwMWIrY1czZ2g5b2J2NDFxd29NWVhjcExMdUlaVDVUSEpPSWxpbitNNW9ONU8vZFJvZWdoaTFEalhhbWpSdCs1UnZuaFN2MjVUcHdiNWhYZkF1VitxZGFValp3OTh2MUQzNC96NEhIc24reFZxR0lXL3FFNmdGWExiaThmaUltN2lTSDE5U2c1anoybzNRb3ZIdGRJWEhieXlvVWJ6WGZaOTZ0YTJGREZRZGJpS3NwYWQ3ODhxK2JTc0p5cDl0cEs3V0xNV3pzZWtRV0p6RzFpN0pVWTJPdS9yZUY1SDVzaDFQdU85Z1B2VDNvZWZjYklxYzdjcCtQNlo5NUkzL3RTL1RURWFic0xZU1RFYXJYcGRKd2t0eXV0OTduenFBY1paM3Vmb3VqZ3daWTJRZXRpNm8zMElnV2V6dWJmTE9aNWVBWGZDeGovTFdaN3I0dW9LdUZtSWdUTXNEeG9KajVtSHEyaHJzTE9TblYwWTJVV05ydHBqRkZybWtyQXhLbkp3dWlFRm5RMldWMW5tTy9TNUYvUFNQQkw5NnlxZGpaTTlhR3c1SzQ2WlpXUG5ySy9odGEvMmZQeHM0czlpckR3MHBHVjlMOWx2YUcycTEzZkdRMk56Uy9aZk5aSWFIMFRmVmNaS3RmcFlMT2VLemZXbE9seXY3THVGTlpCenJpYVp2ejA3a3lXMklOTUhHb2Y3bWhwV3lXMncyYUR6dEZTTlRZN29JOGp2aXo2MXdHOEFMdXhoT2hMcmZ6QUg3TXl0bmdGd3lHbzV6T1V4VDgwY1dMVUhyZUJibDllcDJWencwWkJXNmxhSk1WSDBJVldvWjJlZmpZSkZQM283aTkzNEtuN2YyUHZnRzczK0szRWw4aDdBTTdtbVpsQWx4MzZpUjJtSVdqOExaMmhFWmdiMTNQN0tSMDVhMkFQRnZrbjNQYXVSOFpUWmZoanFvUDhYY1N4c2Z5SCsrOFZ6YzZ5Wi9KMVJWaU04a1RkMGgyc1dEeW5sRDUyaUo1M0FhT1Y4WVhZR05ERnlmdllzTXc0Rjl3djRCdnFPUGQrK1ovVTNvVFc5YTB6Y05TYnVHaE4zalltN3hzUmRZK0t1TVhIWG1MaHJUTncxSnU0YUUzZU5pYnZHeEYxajRxNHhjZGVZdUd0TTNEVW03aG9UZDQySnU4YkVYV1BpcmpGeDE1aTRhMHpjTlNaK2ljWUU0RHByYWlNNGdBVVZYTnYwY0QwSS9INnhCc3pqSlhhdWI0TzR2UkI0L2F0Z1dPRCtOZk5kM0Z2OTU1RGZuZkhjRnY2dFlYeDRVTXZOUFZCeURRZjI3QS9pdXcwYU5JY1Jyc0tLSFhMZTg5cmhsc1dLMkgyWmptSjJkcTdCMXd6dUE3VStNREpYb1JXMXp1TmFxbXZGZzNIbWtmWjhoWnJzbXNYekZUMmpkYzhjL3ZTcmZrOXd2aXJ1bmUwYlM3eVlWLzFlaThRVjNnVWRtMVo2S3FuM3pJRmI5Y3J5YzkxY25NK0xhczVuTWY5cTl1SEZPelpHTUtjS09KM0FpZ0N6SkRqeW5PdWMxM3dvY1EwTmNLTUlWOWZqeXo0Z2dBRWs4WEJKclBONFpPWDlWTVFmTlorZHh6cWYvUjQwOGUrRmMvYVkzNlJDRHpUdjViRDlUT1lubFRqc2VyMTk4UnMvdnRDSE90bm5yVjhIVmF6dEtQaDlYWWdwNHZ5RXkzSlZ3VzJBdmtxbnhIT1I4ejNQV3pKOEIzQVVyaDRmL0gzMVFzU2NlVHdmcnlqamtLcnh1dEwzc2E3SExKTGZLL1Q4RzhLZmRYTlFhMW9FcVRGeTV1QmJ4bXVJaUZibGg0Si9yTEtHRlB0eHA1L2h0SytzaFFIekh6VHBudjJHeEhsUFRQeERJVWNBM2ttdk85d1F4SzdCem5uNG5YZkNjNWY5NE1uZ3RacFovaDU2WFlqSEtYQlZybzFGUlU0VU5KMVVOVWY3RXBlbHRzWUJqMjh2OUhyOWcyTmhzN2tvc2JIeTdCazU4NWNiNFVQdERjc2RoZGZtaFRqWDBqV20ySTBPdkdyN0s2SVBmeFowVlJMU25VK0R1TDBKRmJsaG5tNG12YTZ6VitQdi9ETGYyYUpQYVYwZlpjWGExQVg0blJyY21NRVk4REw3a08zdkhWT3I5bnh0S2VEdjJCN2YxankwNDM2ODIzKzYzNnRpL3Z5NXI3TDIzRWVsMy9EMDlqcXcyZ2xHTGUza1h2bDVYL2tCL21WNmk1S0Z2UmZ4REQvYlhHTkxMTXJ5eDQ2b2M2emgycWZ5N0VvK3hCR01aK0dlT1VZWGNJdFIwRFZXUG5MbUxMOEtyTjNtRFRVb1daeXBCZGJRcXhMYUw3Vjkya2RDTThaM1gzTC96RzVSbXdqR2J5NTh4VFdTY2wwTDJKK3I0NjBWMGNOOUlZZGk3MWtMTFlmWFUzUHRxUS9QNWZ3NTJVdkVYZUFQSklwWWRaVjQ3cDNvTnEzTmEra01OOWdxY0N3dHZIeUQrNGY5UU9hS1c2S1BXTHkwRGVMMmpFRE1RWlA4K2Fwcm5JVWU2bzhnTnZkK1o3Y2hUWjZydnVvNGhucFJoNEoreWFUcnJBalBZLzdFc1hmVk1ZTGZWdkJ1UHpKT3FlY09QeVRIenJmYVRYYU9oNVlEMkVldjJZOENmYm9tVm5zVFdEVEI0TjNjNHJ3cXQ5cEhsdmNLblFmZnRWbmVBUm9XUHVkOGJVbXpyMkVFT2xDcnQxd1RLZXAxK3h0aTdmZzh0bmpmRlBqZ3lGYm9CUnVieXZ5bXJoOXVyZk1NMXFyU1dWYVhUMS9ydkxjYzNVZER2cS9XbmhQNWR3c3gzamJEY3VUclg4UkhKUy9sU2x3Unk2blp2c1Rya2x2QTIzaW8xUm9vUHI5S3JNajlncXQwY1U5N1JMUHJGL25JN0I1TFBzVldCL0lCTDk1Uk1pNWdLYXJqN3FobjhUWEhmMk80SVFzNzhsR0xCclB0TklqTkRQL2tvWWNwNFhOa1ZWd1Q3SGR4czArcmRWbnE5ZEY5blNhVkdLTTZlUWJmYTc5ZGNaK0RNNndTajNiYjlhMVl0em5uYyswOEJOYU92WE9KcFJiOTVjUDRnMnRrd2pOWDVSRzErTVZRQjQrQ2hkMGh6VENCSFBPMTlqb0J2QVRiRTJ5cjNTUUx6a1U2eERubXZ6WGlPWG4zWmVxaDNVcHBIMmVmbFZ3TXF6TWxzZE1VTWRreVNHdU9pNUtXSGEranNtZFN5dG5QakVsQjUrMm9CcUtvMzJhL0ozSWdxc0pWRVQwbndOem5jYkg2bWFmZWw2NjNOb20rZzMxVEJRZDNoSWZNOXJjbGljTS9RM2QwT0kreWVxZUlGYmhPT09RSUhUYXZhRkNObWRqQWZMUmFNQTVFM0M5cE9wclVSUVc5VTFIUENGRmpodDBlcnkrN1hGOEpQN0Y0MGQ2cm5sUFZPRnUxV3VWZ25NY1VwOStYeHZmdjArTlFtUXNMbmNYNWFUNm9hdDZva3NjYUR3TzBibml4azVMWVlYbjBtdk5zR2hrM05iVGFheDhkeTY4aEJwMzdnRGM5alordnhDZ2V6VC9sZFIvWWZwd0FOMzd4d3VZcmkzbFhVcnRHWUluMmdlVzhGM1dGdkthVEJyR1RuTS96MlpxM3Mzb1ptK3NqeCtoRGYxSnZONEt6R0xrYVdrL1E5N0dsQmlrOG8zUFpYcS9BQWVRMVpLbm5BbWNlTFp3SkJSMEpzUmZLTXkvQkZyKzNUSE9WdjlmY0c0RHYrWm12QUdpbFNkeWRncWFwSTN3SmZLdmRJTllJZE5hS1dKY1F0ZWJZN2EvZVVKYmZGT1lBMXdsanVVdXZrMk1ocFk1N3oxb243QXpsT2tjTzFQd2dydVA3Q095eEpZMmxqamthQXo4UHVGL3Z2bVVtR0hBMTdMd1gybnVXT2F2cU4xNWFLNjRUUXhPbDN1L0Y4MldOM2VHZTVjVXludmE3enRyam1OSUk4ekhJNzJGc0xFbHNDOTRoaTV0dHJsc0I4VVFmNG1MQmlTN01JUVV1bWlsNGQwSjdsMnNoZ3U1T0s0dWxxcmd2VmlONjYrd29pVVBOLy9FeGZkbjNtc1AzNlJYajZQYU1hMDA0YzF0M0VxN1JSYXUxMFM1N0x4dHZBVG9RRkhkQ1NtSW5sYmgrbHJNSHNiUG5kVGUrZGdaeGc3MEh6dG1OeTU4WGNjcVJkUjVHVWhzZTlFVFFpSjJ4R3hWOVlodjZuSUl6dy9aSndHYytKZ1N4L1puclV1RGlHSEY5OVBmUTdhZnN2a2wzUG4xNTdhMTZWcjhoNzIyd2dQMjRFYVN0MHJtQ21sRTRpRStNUFZ6M3NUVTQ5bnk4ZHRnUTV3TEVEdFh4YnJnTXJTbGdEc1dab3BIMDRFeDU0bnRnTVk0VVdMcEVvZVpXczhkZ3JIM1VXaExYV2Y4eGU5d3F4b2xLZUZSVjdmdUxPRVhkckRhUjFhbUNsT1VoTE40TFV3ODExbXgrZXFteHhCWm9Pc1ZjbzRHeTkvY09jemNPTXF5ZHVGYWNhWG15ZkQyMmw1bmVvenpUaXVlZXdqeWVzQnkrNjd4ajBGQmdjY0J3aTlGd2lXUDZYdjROUHJaQmFxdzlkODdHSlBZUml6MVlEdW04UTAwMjE1d0ViQlZCVGtUWW50Sjg0VjRTSXNiQU1hWEVVdEF1NWZqRlF5NVdycFVGL2RMaEJuVGJMTkRIbW5wall4RWlrKzI5R29aYU9Udm5sTTVtS3UrZmE3WEJ1VGlET21CbkdCSGtyRVk2NEgxa0RxSzhwNHZuRlh1NzBCREk4QkUxOS9UWHg3U3E5MFVRVFY0dEo4Rk4rK09QMmVPdVlzMXNRUVBkN2JOOStRMXBuVFdLTytzM3FuMWsvLzMrdVA3RCtiNzZnMnIvS2Y5Yk8zeCsvVDYvWXU0bVk2dmFOUTIyRDRkZFoxL28vUmJqcDFWQisyRVNMQnkyWDFzZWFFcHZwdzVxQ1Qyb3FuZWh4QmRmOTU3NjhCdTl5aDdpNDh5T3pWV2dUMmFWMXpTZHhOZGJtMUIvdUxxdlU5MnhodGlOajJVcFJnVnRKdDFjWTdUN3dYR2QvSXhrT1Q5SlcvVE5NdGVCdGFPRGVMZ2g0L1lQRHpVbzZReWpvUHJNV0h0dTlJSlJheEZhMDIrOUh5KzdZUlZHZ3VzV3B1eCszVmxFdkhIajI4dVQxbkxIRVJrZ09YKzEveUE5KysvbG4ya1VET2c2R3JnZjI4RXJEWi9OMVRyLzNySndqZmwvUFk4L05zK3YzeitlemJVeGNKYlpkMURhS1A3L3Z3ZFUrOC96YTV1TXhnMi84UDJyclJrMVRMVEc2enhtS2ErWm5LKzdhSG5NT3pxVHk4dXphWHJ1TXlLdTJaNzdETXpGNTY5cFFLcnBTWjNxV1JOa2JnZG9UZDlPN3ovbjc3T1MvOWVJanRhSFdGN1lQT2ZmOUhrTmprSDdCelRVUzV6N25GUFZrdjR2VUY4QzdGMjZoZG9sNXA0OG9ORjBKci92aDA5R1JMb2g2THo3cUhXQVRSRStZamx2ZWtQaVUrdTRHcXYxdWZmemlZL08rNy94aEgxMlM2eDJpNTMzQlE1WjVxRW04R2ZYNll1N3huYU1HaEcrcERlZWYvZW85blBoM3FIM1N5d3p1V2J2aWQyN0V6c3BjRC9xNTJoRzBDMXlTYkwrVzNUdzcwbXZ3N2trZ3dXTkNOcGV0WjhzNnhLakNtK3o0OWdFVVRQcDlGdGx2Q0tMSmNNUGt1YThjNXpwWk9XOEZnVU0yQWYzMXB3V2Fpb2x2d3JwTXlUanY4UkRJUTB5M21XWWtxWk5GYkVRa0k5ZGRYN29VUlJVYWlZZkg5ZEErZ2lWdUVSRnIwdFZUZHE2bXZIRzNHZGoyQnpkaVBQZHAvajlSaG92cW12eElzNVlMZXhhaXBGM1BieVllUCt2S3BxblIycmR2bVdtWVlmallRcGVtZnovSWFhRStaYThJWE5ObnE0WS80cjcvc0lleWUvZHpEbDB1ZVpFNGQ4K1B3UExPVlkrV2xmWFl5eTV0MmJYVy9VczRlOXBzZHpodTlDM2c3TStJalBqSSt6YVc1YURCL0h3dzNjeHZTcWV3YUlMRmo5TUxKb1FGV3pKcDNQZFhtTGQyWWVtc1NSeDZ3akhmN2pGNkNVUmUxTWlmNjlRcTdzcTFnQi9yWTdaeGFnRlhuNkhaMlRPZVRsVGw5UWpxb0JST1l3VjZ1NnZkZXR0dFdwb09ZZFdoVDk5Skk0dGYvOFQvL2Z6YzB0UGdrdWUvemI5Q1Y5M3RtRm51UElRdllTUE1NQ3VvWTMwWGVTanhyNW5zVnpFM3VmNDlXSG1hdzJlUzhpWlErd2RaM0dFVXB6Q1BhMHpIbkNLZWErSi93N1NWdEJ6N3JTTTE4bWtQZEdvYjQrTkp1Y3hpTy95enl2b2EzQU55S285UjFtM3BTNGZ2WTZPMmpYMFdnUWVzUFkrK0JTT09XN2tzOGJKd2JzQ2ZFVkJBd3N3dFFweFRJYlR3akZOZkhmNGtYbWdjeDJDWjZMMzkwSmZFL1RkOGRQRDRwcDdheENEZjJENmhmTlZwVTgwRm5Pem1KUE1NZWpZNDJXV3IzYjdEUUphcGYzV2dYYlRPNXpoVCtHKzF3WGR4clVudkp2QzJGeUYzSHNteFFLVE1KZ1pSb243YnEwcEJxME43bmtZb2gxVndkNTV6VDdvMDRaUys5SGwyaUJ2c1ZtNWRtNksxeXc4MjBVYS90bTR0Qm9FOVhNTmxNSjFnMVQwMDM5MGhGZDVpN0xZV0NrV1FxMUZwdU5ZeEthNXp2NnZQZ3VEdUwwaW5MczJJZlhQZ1hGV3AyblltMElzVWR3TFNubzlnUDBvNlBRTXF2Zm1KV2dmUzgrM1FoMUZla2JrdGFKNjJPVktQWjU2Mk1ZOWFUcXBwMStBSXplSG05RHR2Mk9PMjRyQTV6dnZCMmdjMDVqMUNBUit5T1k2bzZib1gya3Fla2ZxZXFEbjFzbEU0R3drOWtENkFYSzgvbkJEWXJ6RVdpT1NtdTFLV29DZnpucXoySnVEdFhjYkx6Y1IyMS91Q2FhbThjM3ZyeVBxQUZNZjJaUXM3Q1dPYWE2VEFaZ3A2RlVYL1Y2SzR5SjBlTmo1UFJMN0VIc0hBbk9SbjhVU1k4WnlINmtCVHQ4QUkvWWdjQUQ1ZTFQM1RKYS8xMkh4STZ4QjN6TDMvbFB1QytYcFpzS3hQWDBLSEQ3RS9SbER5OW1IZ044T0c5Z2Q4bitIczJweVMwLzBuejVxelMvM1F4ZnpyeUhXNTJTOUJJM0xMTi9uLzgvMXNYaU52MmQxMU9iUjArUFVFV2QxdHA1NFhMWlg5dlZHclFaUjlScC8wdXErNzNWcExUL2V6aE5PM1hmbVVqOXlqaG04ZkI1SXpHR3VrWlZoa2JQMzN0cjByTjJHOEJ6bnczTmZsT2VCcUxGbmUvMnQzbjlXVzFaOGw0T3gwY0ZvUjBQTG1kOXFqZGIxUHEvQTZkYmtydGIyYVZQM2ZybVMzcldNNSt2SEZEbXVKZFBQRW5XcVBFZklNYlNGbWtWeVBhK2NvL2txeDhHNWZSMlBHdzBTQ3d3bzZMSHQ1c0grZzJQWHoycEd5Smluc0Q5MTYrTXY1UDQ3MHRzSmp1bmlGWm5iNEVDNzZ1QnZnck1WYllpbHhEV2dSUytJL013RFBRWFFVUWJOeFVvTWg1by8yUVZhZ2pXMFlyK0NPYzgxUERnT2F0aFI2NGVjZm1lMnJMRWU1czF5Ymt2ZFZjQmI3U2hlaktiQVY3aGlYVm4rRm5nWDFlOGhDSC9Hb2NWeDJya2ZDZlRNRnFXNFhtcjFjTzVPRmc5V1k4U0FNMnExVjdnTGF6ekdicCtTZUVoNVgzclhHandaQ1hZeE83UDJ3cDliK1BaZmJVNStlb2YvZnRKVVlqYzVQcTg4cjVwd2JITzM4STR0T1RZdEZvdlJ0N0hncVpoRDZqWDdvS2tXY0Y1QzdLTnc2TG1QU2M4c3g4ZkVoYmgwSm5VNDhKUHh6VU5Pd3ZZZ01tNkltcmoyWGZUbi85Zmc3Zmx4cWVZUm5lQW5ZK1doUHVXK3ZNc0lzTDhMWnoySTZXYWdjeTNWUDE5My9EZmVILzZiZlljOWc5QlpFVHd0ekxXckMveDBMM1lBWnduam9hQkhWRmQ3NVI0My93UGo1a05NNXZ0RTFYZHg3YU5XQWNmV3VWMmNiclg1SGhGWGFMeWQ3ZFhsMStoMTdRMnhvSGNGY1ZEUGFpeUQ1aERXVGo3dldDN005bzZIZXMrbHhJa3M2Z0gyRjlpMVI1NXJmMXo4YklxK0VBTEhDLzJXMEdUbjhsUjZrczVKMDlhS2NVaXZDMzlQT0QrSDVUYlNuNStOU2JnWEhHdEtCSGJDQTArck1Nbnplc2hkdHV5NW9CL0RPWVdwNElBblFkT21IdWdVZU1yck85dmZXRnpDZGZ2aHV2bStiMis4cHJPdWt5c1JaRDRVOGNVdlAzcmFEZXNPTXM0WllIZCtzYiszMmpsWjNoUEh1bFBFRGYzRTdoemVFejhydG5uOHlYRlBVRVBGbGhON3JyTUtueDQ0cHB5ZnBlc1E0aXVJZGRuY2VRZDlHY3ZSOE5qQW8wbmpoZGY3bHErdjJzUFJkNk04Vjd0T1FpeG5INlRHcExoTzhuejc0ZFo3M0QxdnZWSGVtdmx6L0xoSkgwM0dpQy9TUStSUWQ4TEpjOTAxNlBxVStSaEpyOFA3MGtVZUNNdVhmZlJ3S2ovTTlOR2w1ODFCenZGY3JXOG11TEhBOGM5aVZmaGRxSjJ5ZUVadnAxakI1K0lHZkduZVd6ekxoYzV3cnVkMXhCVHhXR3h2SG92ZWV1L0haSHNMbkxUSzNQWGo5cXlHM3RhWitTbjcxQ1ZjaEt6ZE4xamVqMmNHOWREd285ZFpicnpaZGhybzdaUnJSUFZiWWc5SWVwMU9xUTgranRzelhzdWs4dHFnQ1kwWDRLR3dGSm9KYzFtemsvTVQvR3RPYXhXRHIwMndjSktlWlM0OFJKUE1yeC9xL1ZuLzhvbzQ2ZVhHb3pBT2g1cThhWWdlaW40VEVpOER6MzRkWHJmUWVVYjFhdysyOEpRLzV2R0N4K3lkOXdUZUovdU5xWWV3aHQzZTFGZllGd3J2K3JwNE1YSGRDL25ybG85YXkwQ1BnSHNoUFN4elRqYWJ2NFhZZ01WNnpaN1FFS3JldndxNEFPQjZEdHdxL2ZxNmVFbmc4WnR2RnEydnE5SEp2OHY3WHRFbUxQWHF3UHMvbFZxcm4vUytxakVWTUdld0d5MzUyZ2Qrd2pXeDZFbzZwVFg5REM3am4rYTZWL1N0YTZ3RXQ3UUovblA1UEpKZUlUQ0hzbDRpN0psWDF2QlpPTWtsMkw5SjdLUWhhaW5xMDhBZUIrY3V4NE9xeFFlWFl5VnZneFZrWTNYQis1YjdlNVQxMkFzOEVyYWY5NXZBMGRtR3JyMGZ6SXlKL0hkNDM0dnEvcG1Id29qRmFVWHNaWWE5clR5M0x1WjZwcUVKZTFUOXVjTjFvODd0bzF5WHFNbldpdjA3NkJKeHpuejlNNFBGUDY5aHdSTWFjTEZObUo5U1A1THRmVlh2aHBLRnMxYmdCcmdlb3BwQzNXd044ekp1S2VSNDJuVFNCRDJCQkZmM1Azbk5UMkFTcXo4cmZKY2VyN1JHMVhnVUtocEcvSDMvL2hwR0VFdVBwSDZYNEhLZGV2WVQ1N29odFdrL2M0T2tWaTA3a3dXWDRjUzFWV3ZyY2w4Nk81ZlYvVVZTakx4djEvSFVVUE50VXJ1ZVNvNnBRUi9xY20zbFhQdEcvWDFuWGp5eURyb2g4V1FOR3BmanJkVE9XUmUxYzRLbXN5YklURS9XaFZYZVZWM3RtWG81NXArbnRHYnllZnhKVTRabXZPWlUrTTQzKzh1d2ExT2gweUg3WThEcjVESHZzQkVzK2xEL3pjOVpDcHdHakhiem51WHNRbVN1enVTWGEremFFZThwdGhaRjdzbXBOYVdxbTY2RUVlNGFsTVQya3NUaGlNVXhKOCt5ZW1NL3dxZzFaK3Rnd21LVm1NVjhkQjkyNWJpTGVrZjM1VURIaCs4ekpQNCtKVlk3d2NEcDdMUDdvOEhpWmRVekRUUUMzUkdhc2p3QTNvVTdGejNzUEtja092ZzFpbmdudzhNK0szaFdDcDFpaWN0ZlRVUG9uZk9hUDY5SEFRWWYvQmpCVXlLMkpkOEN4dGxEcC9uWEYyakcvU213ckdPTVBON1BBcHowUTZFL2svbGhGZmhKQmUvak0zMGI5YjZuV3Iremx2NlhTbSt1em42dlZydUQ1emlyajhEdTYvYy8zN24zbWZwYS9lUnJSU3dhWXpSc2VmcU85cnJTczQzbDZXeGY0NzMzVHo1WHA4ZEYrbDlsZXVqQTUrSjEyc1RUNlFwLzVaeUFmUGhCV1VkaFl1MGlNanZ3Z05GaG53RzlmYUhGSjJKdWczcXAwUlRhUUlLYlBsa0JQdUcwMTA1RUZ2TXBkdnNwYWZaekxFM01QVno5azN4RzFUb2NXOHZ0N2ZtZXdBWDlzSTQ1SjAxREsvUy9lSjIva0p1L3hTWWxDenNOa1piNDZQdkdRL1ltNkFMSEtDR1FuM3ptTEFSOHZIbHVwcmZYUVpmdnc2Rk9OZi9wWVRyU1daNE91bTVObG9jVTY2ZlZHakgydTI4NUdRZVR4SzFOS0wwOVlkNE5veERtTHM5bmVWOFY1akRVUnVUWlh2UW9sN3FMNHBwS1oyN04vWWpOc3o1QmxkNTJLdm9TTkRzRHdiZVo2LzNubm9vNVY3OVlMNmowNW1mM05tNXhyVnVkYXFUWmJ3bE1qdnliNXFGZ0d1ak9pcDB6ZzV4bkFyNE1jQjZPcitOREtkOUhVTk5MVStKMVN4aE95MTdpR0xPeFNqdzl4MEI5emx1eUdPU0tIblJzMzd6TUgzMkU3RG5FTHFVNHFVWEROT2V6REo1RVR3UzBoTmR3bGcxRURmUGZJeldQOElJT3NYd3YwOTRjOEVZYk9Qdkd2ZVFDVC95dlkxYWhYc1gyR3B2aWl6ejgrTjRHUFFXM0w5YzI1M1NBdDhSMnl1NEp1LzBWeTQ4K3hhQ1BTcGkxYldEdFdnVU5WcDRIZE8zSWg3blcxckdyTUg3SzJNQmZIeE4raVN1a3F2UC9SVnhYTFgreHl6RXFxbDUvaGZvUnJDUEZ6NnJoR0dyanlldnlwYStFWjhqT0ZCWCs5NmM1L2JqZ1o1NXoyQk5tNTlQS1EwT0s4K3V2ZXBZVEFaZktmWm0rNlREbUsyVTg0SGhiNmswTmhBNzA0TW5RU0ZQamZSWDNwYnduQW81a04rLzk4V3pOWjBhQzNXQTJtQVgxeDVYajNLRW1NWEF6N2I4MTF4S3k5My9NZU0rMEtpWWlPdWZGWGJSUEttTGtYbEY3emozZ0Q4OGs1OEYzaDBJbitWTWUzeXhvYkRZQzZMYzRjNVpIUU96UVpiRmllOTdyc2p6WVdISE9VTmFIV1BXc3p0UVcrVHBCd1BNRDdtcVFHcHZRVlZsWHZKOHZhdWZRbDJHeEFkYk5wUW9XWEZtLzRIZ05iWU81M3V2OE5kK0g5MEx6K2ZPWVpSekdjQk9pblNwL3FEeXVLdnRmRFYyMFlzOE1OTVM3cXAvL0t1K1Q1U1lpVmlqeGNWZ09IQlgxUCtWOUhjNjNQRy9yRGpmQndxYjRxWTV2VG9rTHh6bEFsck1PUUtkdWt2QWNzVlh3cHVydlVUUGNCUEdhQnBUbFNSQ3YvN2ZrdkV0ZjFCd3o5WmxUQ3AvSmFsZjhiT2I1TjJnVkpuVTRwOHF4eEZld3h4Zmc1SzdMalNrK00rek42blB6d3VldGhSKy9QSmJKL085cXhET2Y4b2RYdlFGMWFsejA4VjQ0YXkvRFgyVHJTM0MwekJUWFdaK2NJdzFhS3BoenErT003MXpDUlhNTlNjN2xtRU12VTU1dnl1OEw5bUxvUXlTZ3BXZVpNOUlVYXdacE5kWkdUYSttTC9tZjF0TnJxNGw3VmFoTlhxanpkdEc2dnRKNjd2WXBRVzFkQ1NOODFLZThzUW1oSmxLS0dYUDloNjY5eWZvQzR5MWdWa1dQUnpYMkJ1d0kxMUhpdWIyQ3hzS25zUW5ZdklBKzEyUWRacnJVamV5TUZYamM1MnZrQUNyNmo1K3hLQ3pHYm5IZHU4TCtnV05IOC9TSWl2TTFQWTh6cjVjdmx1cUpDNVdjZ1kwLzkwRHcwRzVVT3pldDcyRmRMKyt5ekcxZ3F2V0tMN21mdzNkMi9lc3I5TjlQNGo0enJpbjNQSC90TllidlAyZlRaMC95TW5NOVVjdE1QVDFhaHZGa0VhVEdERHlSMDRmbjY1NnRxdldCaS9RNEtlQ0tiNWg3VFlBNzRleUZKKzcrUUQ5eDZ1VitORXZwTnl2aTVaV0hIb1R1eVk0VytxMWIzbHVIK2gvVXNJcjFLd0o3YU01andpNm1aSlpyT0lTV3FSVExjRDlWc1NkM2gwdHkxbXZxRjJyU1hLU0pvYW9aZStuMWErd1Z2NGlEY3hwM2NubHNFZWgwUVdKVEM5MCt2V1J2bVJTK1g5YlBHalpJbDNOa1djN2xJMXlzeXlycnBQTGNVK0tYZ1FQRGUxZW9KZXJFbldtd2NGYkZIbG5ZN1RkWWpCdFk3WldQaGkyMmRrQUhtSitiS25HRndubDZNVGVaa3BqRnZVT0tMOWRzTXJOckhNZnliNG0rVzNyTk9jeVowQVcrZklMZFFKM0Q2UGJmZll2cTJIMlo0a1YvUThZU043UGJjQit1ZGxMZ3ZXbSs1YlNFWnArTzNUNnZmejNkbEpPNkRKckRCblo3Ri9NVHgrNXdIM0wvSHpsdi93d3NKeGxQUmxNLyt4dkh4dnU2MDRKblZjL0ZPYzlVcGQ5d2VRMjhFa3RXQjF1RzNZaWROK0I1R09wUjYzQ3RGclQvTG4vSHRmalVEUnBhMGVZTDYyU0lYZnVENklMN3E3ZmhuWURmQk1zMzVEdE5RV2VCblhNNlJxMUk3VndzZVRZc3BhZVpqMlE4bGNWUnZFL005MEFGUFB5WDVvT2NjeGV2Q2I2Zmw5YkVUK3pPRjFKWHB0QzdrbnZNU2sxTFA5OWJlU3lCd2M4UEEwZGJhS0M0ZGd0Nm9JVzFPT21FSTlCaGMzdlQ4ZVNtWTVmUDZjdm5HOHJYeGNHK3pNNHBPYlpGYkVEWDJCQ0x2dGVvMWJGclFyMGY0cm51Y0ltNVh5Ykg2TWw5KzRaNkFIWGpsc0xjdnpZdkdIU3NWV3FBUnpYUjBJNGU4bTBsbmdQcmxNMGRIanNBVGpUekVHT3hmK29qTlUweHJwbmFtWHE2K2U1RHZwRHZDOENUNmFwb3FGN3ducm8zeW5XVjQwdk9xZlBjL3JLU2IzVkJiMklFZnVsbTZtZCtmL0JibWU0VllKNjQxcjJJNVVyYTJuUHNHaXZTaEhVS0hqcFpqTW4xOFVCYmlHc1c3eWgvZndLVEJQR0E5TjRJSThISjN2U3NmbFZmTUpKNGZhNW5ETGtneDJCeHYwakpmd1VNbE9nOWNyOWJkb1pZWmtyUXJ0TDN2eDRlcG96RnViQzJFT1BZU1RGcWdmNXIxb3ZrZUQ3cEpTUDRVVzNoejJLQy9yREtmc0Q3L0hpSjNRQ3dhOUJqY3Z2N3ZKN2QyRUNzcjdNMTJXNEVxWkhobFVPcnZWWEliNVUxWlN1ZmYxendTNHJCVXpMQnFkQjA0dnlhS0lqcFhzbWJObzh0cEw3VmdhZGx4cnNYR01IYllVYXdpajdZMlJpVFk3eU84bE5FRDY2QVpZVTRDcnplYS9VL3dJdWo1T3NacElVZVl3bytIUUk3Qi9GZUJMVVExTktraHN5dCsxV0ZOZnlWdm0zUGMvdHJFYmQreXYwQUg2L1RCSE91b3V5N0tyODdqdW1jOHoybjRCTlIxTzhDUEQ1eW1vUDYrQjRsdm5kSk8vdkhWK1lkN1JSMTZZUzNkbG03ZUZidzAxWHU5V1I0dlRqRFI0eExjMjFObWs0U1BqVXlMNjNCVGJGUVBGY1NlZHhYNXRZdzkrVVdmMFA1bVlvUDlqb3lnNzJ1enR4YSthZ0Z2czBrSHE1Q3hQMTI0UXpOY0JjUE4rL25pbjdCVjhicFQ2bS9sKzlwQjdpUkFuOFhlREMxOXJLc0ZnOTRYNGoxQlc2NFowVVI1SlI4amN1ZUVQZitqYjhMREpYNkdOYXZYMTJtc2ZlMWQzWlp2LytMV0lxNitFSkZEc3NYK3NZWDRnMEZ6b2lkY1YrWjh3Vk5xNUlHNVNKSUJlN25pZnZ3aVROK0EzaUhPdnNwdjhmTVU1TFArZEhOeitYUSt2NlZjWm1RdE1BUnovTU9FWmQ5Nm10emZtQ3QvY0RjaXhqcXRtTnhDVDRDcWVKcHMvTko4Zk9xMklpL0VaN0NpcUlnYmtEZjRwSmNhNXpIai96YzZmWWI3QnpHTXdOd2JXOWpZKzRqbkduazhub3R4L29yK1RaK3pqVlhQWXNtbnI1cmlGeEdLK2R3VU8vUDhGRUQ5WDZ1WWh4WUIzdDFDZWJxZ0l0UzBGeFd3eXUzdFZ6SDZrRkJINm1laDFCOUx4eTF1dHhnYkh4a09jUjFhajFTczJ0dlc2Ym0xZVJVU1YycVFMT2owT3FjNUNLemZUVGpJcVd0Vk9LTHF2UkNDcHJuVWhzYWRDTGZ4aHpMaW5OZHJBMnNHMzYrSmRnTlRuT1B6M09yMUdvS2Z3VjNwQzdldUFhV3MzWnN4emtXTjdoMm5kaE5EZU0zRVByYTEvTVdxSEVHZmRremo2MDVPL0xSYmwrekR0dVIzNE96S3pYNmRsZjZnR1Y0MVRpUCtVQjNmQ2w5MVRKOWVjSERyZkxLQ21PNklZSTdHcVRiYWFpYktXR3hTMVArcHNQeXp5S2ZZUnZFN1VVUW0rc2dOU0xRUTYrb3JhbHhDRTV3bHVjMkJWN0tVNW03ekxYK2VKK1ljMjI1QnltUGR4enVDYStHc3hIUGt2c1JDWDEzcUFsank5bGlHQWZ3MndPK0xtbjJRY2VoNnV5dG0rZXA0ODJPejV2TUp5cXYrUlUxdEtJamVMUGtObnNNeE0wWGNrWjQzUkxtbnNteHFySW13dnQ1anNhNWl6bS9uczlUTXc0dEJXKzlndGVzUE5jR004UGtITkl5M2lYdlRRMXAySlYxRXpiM2NEeTREYjVTc2ZaMkpFNmRGTjU3ZDZoNXFMK0NPTFZRbXkxd1JpQmZadit2cXVjdWExU0RKMk1mWm54YlVVZDI4eHhtTURPR3BNbmVWU042RzBQdmpwMlppcGlGK25VNEh6d3hweGZPTlpwZ3kza281TmZaYy9hYndNdmErMUlmaCtlVGtjVDdLNzMvaTdEMjllSlBFUy9RTnpmY0JJb3h3K2R4eUw1Zm5FUFNJL1FuZGluc2VWbXNMalVTRlBOcGVjYnd1dHh3MDdOd0ZNeTJVMS80SUhOZjczWkN1bk9JMTZFbTBiVnBFRC9jYUg4Q0x1ZUZZd1hmTGV5eFV0T29IUi93bjJHc2ZNa3RINmxxemp2N1FEY1hpcjJsMnV0RnhyUmY0MW1mcWNFZXJDUEI5NXVwK09oOGdadFhzeTU2YWIxZlBYYitwZldnMzRNdnN3bjFGZzNlTHp1L1hrR0hvRmVjVjVwdnNUT0w2KzVrZTQvZVp2SHVob2hjdFdiLzRUYjdTWTA2N3hHZVNlYTFVYXJoWnY0WVBNWVZ2cGNycmxjQi82WTRaK1grbE9XdzNDdnFOdkVMK0VKZnVMZU13eHdieE82emIyZHhhOWp3M1A0OGlGa2VjSnQ5TWJTY2gvREMyTXRoM3kzV3U3STluT05mQ1BjWVlMbEQ1aUhsS2ZjcitEd285T3F6K2x3QmUxellieUZuVERDaXNINXU5SjQxb29iZHFQOGVVQ3ZyMzE0NGp4d1NpejRnR2swSk1sTy9DYnpKcHVmMkU0bUh6M1dDY2x5RTR2c29ldXNLM1ovMnB0WTRLK1BKMU0rQ0FZdjFxK3NwU3hMYjlLMzZjeERqL2szckxoVEhHTGlPMThhLzJRakhMSFlDdndSWmkyQnJuTmZsait2Z1dQWUc2b214cy9jUmVFcUorYzF4U3BtTzBTejNUZVdhM0IyZTEzWkRsc094Yy9EZDB3Ri84azcwUnFZblYxWGZ3ZURWM201SzczT0JsOGpHaVBza21YTU0vdXBEbW5HaHUwT05OQitub2Q1T0liNUl0NkN6bmY4ZHRMcUZqZ1R2aFFkV2UxNzRPdzFBdTNwMGpkcFFIZjNwWHpuWFlsOW9ldGJWNmFyV3BRTWR6U1dKdzczbytYQThTTk9KZ3RoT1BVUlh2UzVlRW4wbithSnl2a1FCYUZXSGU0NGZtc0krNTdzOXlkbnAyMTNlWTVJOVplNG5DbWN0OGxGN3hmWGhXbnVCaFhEbHZsbkpTVFQ3RkdKRmVUOExxZE5mNnVOTlI0N1I3M1c1NWtzd0szallaSDJ2aXI2V29yN0RrZHFTR0ZOWngyblJjbXhoNlBuelAvQyt1cXlIcHRldThkTkx6emNXRjVYMDBiMFk0cWFDcDJtdndIL3NONGgxcXpyZmpvYXhzN3J3T1N5NWRsNHRSOGRvVzZ3OVFHOVZjQk1nL3MyeG5ROXFmQzhGRGZnaXh5OTBoMHE1eEVERUViY1pUNUZyWFJpSGxqUjJ4TnBtKzd5Yzh6TDNsNzRKWHFaaGJ1OHgycW5XQWlIbStUb1c2cTZsOW5mVlVnc3NVL012bktNVDl0MlNuZ0tseEJxdGV0MWhRK3FYQ1cwaHRzZHZvVzQ0YmtsLzR3M3BPaXpYSVMrTzl0K0s3NUxyOUk2TFBiT3NaaFZ4WEhmNHdlTHhXK1ZLdm11djFEQjB4M0pMcWdGK2xtdS83SDJyemRaYitYTUZQQzAvNDIrUUkxOC9GMWtCcDc3NmM0cnpVcHVHZkt5ZXIxYlhxdUYxL21XOVFJc21RZGZSNnNhUjR3eWpXdEo3MlV2L2E5QWFRaWFMK1pka1lUVENwekR2MjdCL3ErcGg2c01QakJwUnp3SnZ3ZlFtY1JuWFd1bnorenZRcU9ieEFQZUVIZ3Z2eEpKMmhrMXhiRFpJZDZSUSs2NkRjYXg3UGduT2svQ3h2akFtVXRhSDQvNGpOaEphMWRsK0twNXR3VDM5Y0JTaW5jQ3ZTTjIxVnN0RGpWWHZLZUtjcHh3bktmbzk4MVhQY2hKUGI4KzVidXpMZEV5SGY3N09Icmd2UE1UTk9jWUxTdzlCVmYwd2xzdXdlUWxlWFVKemNzSDNOdUVsdnhKNUIrelhnZFNHNC8rVzZWTHovcXp3Z2JyTnZyMVY5bDJ1eHUxbUhzb0JQLzl5L2tNTnZHMzl1alQ0ZGx3NkYvbDZOUGsxTXUrcFhFZTRxSlBPZVQ1OC9VSjlRblUrY0oyREc4VDB1cHIzK21CY21sT0tzUlhmZXhTdm42MUR4Yyt2ZmZETFZvdFZCMk9qUVJaRFdndXpxN2dHYW5DTzE2SUhVbmxHQ3ordnYra1p2YVpCdDZhT1dLVytrVEhBYnNsL29GaGZ6dU02bmVWVkdhOVc0Q3M3N0IydFNSTnpUMWZBSnNydlVJRlJuRXlKNWNRWkY1ZjNJZWFlYTBlYzk1L3JjWTRML2ZpS2UyNlFoYjBrRWtlRDdIbUcxU3p3MTJTZU9kSjJmYkYvaTJjUkdCN0FXRUNmaEh2a0NkMWhkbzkveUY1SzA0QzF5VFdJdVhjWDUzdG1lazNWL2F4YXRSbFZuNEtUbXV2Ym9DUDhDTVE3OWR4UnNSNUR3NWp1MlI3TE1TYTdTRVdIdHlZV2s4K1RqbUsvK3ZQZS82UHdmWUhGeXJqdE9aZFAxdmNxL002K2tuTndMVVRiQ0MvUkZqTUwzK2M1WjlPM25FUnlOcmtXZ0xwdjlxVyttZldmVzZ6Si9TWFBYUFlrUHpYbklPNlR2djdUajZ2WENHNms4NjBmZXJkZndsRndEbjNtRDNWRDhqR0VYbXZtMlNySFM4a1hnYzByc3hIby9CMUkzSHRvdFRlZ0I4dDFEVktoTVFmdm94QUQvNDIwS1ZUckFwcW9OOXAvVkdHNkIrd01GRHlEMFhtTjgzWGh1YTZpRlNwcnBIWHpjRmw3bGV2T1E3dFYyYU1tNDFUdzNvdlVITHhsWHQwUnYybjJLWjd4bXFiZzVHYzRoQ3ovRXpnYnRqOXdEc1J3NjZGcVRhYTZHR2YxK3UwRjJEWmxydXBOYTE4cVhGUzErdXp2R2dlejhXQnh5M3U5TlRLSm5kd2pVdEZySzhpK1UvS3VxaG8zaWU5Zys3ckFZNGFSNkoxdlE4NDdnbmo0U3Q1V0tXazZXbDFmcTBuY2JvUlcwZE1LNm1BSjFBbDREWnhmZDN4TmplSGgrNlZjeU1xZU5mK2U0ZW5EbkMrcFJ4dUJCYy9PUXJuWC9ESGpubkZDbzJzK1FEU1J1bVBQVWpOSTVNN1A0KzBVTkJWQko0OUNEUVU4TkhXUGplT0tlMldBbG12eWh0b0pIajlNeDhpVEdPUG5PcHJ6ZzZlU1ZsSEt6dGNnaFJ5bHhmZHVyZ09wRURlcDFpeldQVk5vaW5Wb29xTHZKWjc1V2FFK01BcFJmNlhpSTFBM3gyQzVHRm5Zcnp4bXNYdWVPL3k0eU9kTGVPRkpINGl4WmU2TFBhS0pGaG1EMTE1akNIaXI0VWNCYTUyL0o1V1lyTlBlWXRUcTIwL0dENkt6ZFFhZTd5c2ZmRlZDbGd0RUpMWTM1Skk0VExHbTRrbmZ2LzN0dEpJTDNvSUZEemlJTjVaU1J4VE8rV2FZWk0vZmZjazFsSXZhZ0pBN1k4QWc4WHplV1FZelF5UDZtcExGeXpTSXVlOFFXMmRGN041QTlJUUx1YUxLR2t4SXl2WUowT3ZiOUxyTENBdmVLUHQvWHdmdkduWldmUE1RYUdYTE9ialBmRVlzZTNObC9hbTE1MFl2R0xVV29UWDkxdnZSYXd5VjZxbU5KWm52S0lsRHpmL3hNWDBaM2FSR3plNnRMNTVsT256L2JYMndGa0hjYmdUZFMzeXdqSzc0N3BSWWRDMjAzejdBODBkM1VqYVBjYk8vQ1YxRDRwWGtmZzAxTWpVT2ZuNG05YXdkOWR3K20yY2E0UnE3ZTlsM0VudHUwdXR3UElxSHR0UG5XY0dQazUwOWF1K1p2blZIVi9iRWEwUnZuY0o4ZTUvb1NueDZSSk5YeTBsdzAvNzRZL2E0dXcydWhkMmJlSmJaNDBsdjdyOWVLNkt4d2RaRjliSWgwVVdQcEVQM0hKUEhjajRzTk04aTBNdGpzWXJRWFdxU21USERLRkxFYzJUN25kRFNwY25nQ2ZUVVhuM0xURm04aUlXWGt1d3ZFVmszdHRwcGFKa3J2dC8zbDFpbnlWWGpsc0x6S3NVdGVoUUZzY0puYSs2RlJLZHpUeHRHMG9mOGx1ZnJxMFk3bytKdnBZWVd1djJrSjNncUpaMkFvekVIM1FkTmh3YXpoNmt0ZXZNY2g5S24yS0lwZk1aMHhtTzJ2NDR6SHNnUkRRS1lWeUx1VmVHREdNNWtQcGZ4YzhSeTBCQjBhNlZPNWxCNEdZZHlqdTQ5UGFJRVRYNkx2WXJON2RCeVVoWXp1ck9JZU9QR045ZFpSd1AzWXp0NG5TZlBhU044ZnY5WS9wbTJ5V2pjOE5uZlg1NjAxb0MyLzlmb2FiWDU0LzE3L09lNEVUN1BScmVwUHlEellTend6TDBmbnFaZXc2dk8yYStEVjg3R2NSODA3QTkycm1KOWVzbCtwNFpUTUkwb2FBNG5mcmUvQ1ZINElmMDNRRnR6TVJmOVJlQ25wd0tqRXBIWjRWek10ZDB3WDJ1Z3pYWVF1eWE5VG9hUDM0Y1dYWUZlQUJxeXVCWDYxaVExRmhqMlhqVWRSQm0zaHQyNTFPSm5lL0FONnJJd1JzQ3Z2YXplWC9oK2FxekVNODR6amhEazAvMTl6eHF5TWRZdzdDZkRmYWkzVTl4OVVmUjc2dVY1UythVk51Uys0K3p2K201Rm1nSGJxMlpCM0c3S3VBenkrbGxqU1daQ3AxSE5UM2pmNjRSTEZVM0NMQWFOMnh0aU9WRWxsc2x5YUxCNHVlVjhwM3lzb2Q3eG51MzNrTXNjN04xZFk0UHpXbkRtNDVUblBlenNNRWRqbG91NmZSMjdQWUh2UHp3RFlKL2VFdDBXZXI5T3EyZjFXN0RHMWIwM3NyaEN4TkR2SHVqKzdDSWZhWmxHbFlkYUxWR2Z1YldmOHdnamxnTU9LYkc0OWtpSlczSnNmRVZkVVQwVzRiMWVQbzYzd3lzWGErbGY4aklzWENmSHZBa2Q3SU01VVVQMzlDQzM5ZFQ5Q0hPTy9yZWUyU0x5ckhYSEVSbWd6dnJ0L1hIOWg2UDlCK25aZnkvL1RFZTN4bTJ6ZGZEaW9UNGx0WHhhditpajluWGR5eU00NmZiODFUSm5HTzMyUjliQlVzYjNkWG8xNWIwcTF4YjJPZWFPblptaUR1K3NEOWRZelRsVkhzUFo0MjQ0dmFYVzVrWGYrWlF6aHJHNThsRU4vejJCMThyOFlHWkNSN3Y0VHNwemt1TWU0N2JtSzJwMEFwNzc5UU4wSko1aEhuaUoyMmp6WGw3VGlEemQrYmVienFmLzdtNm56OEQ5allETE1WZ1lHOXpaUlY3c3JJSjBycnp1K2pPUG5kdmY4UGpvZGFaL3poNjN6Nk42ZFNrVjNaTy9xQzYxNWJYeEllQTFMNHkvR2w2OFczb042Y3NNR3Z2QWhTbkdQMXlqcUVWOTEvNWdaem0ydml2ckYwQk8zd1VPS2NSWjdIdGsvREIxWEtHYmh6U2hteUs4ZzQ3bmNzYWtvMVNEeldxcXYwVWR0WFRPUEh3TUd0dmt6OGJhR0RoTGtmZlJmLzk3L3ZoejREU081WHhyZC95eGZFNi8vMWYvOFg5MC9aWFhSQythMzMwV1c1YzRxQUd2ZzhKZUptdXZBODZseWM2bDBHci94T2hoRWFocG5td0k4TkVnM2x6eC9rNzQ0WVBPVklmMy9XWkdncEV6RjE0UDk5cnBiK2RiRFAzTFBxRjhIN3pZMTNCT2s0bmM3L0o4QjJwZ0FXaSs3VFpoS21NVXZ0Y0NMMHJXUlpWeVRFZkh3QVB4cGlQUkQ0Y2EycWU5dkJINW9tZE54dktzZVBrTmEySFRqZnYwOEY5STY2eFJMT050c2Y4NXhiMXlucmpOMWlQVXlXYnpuNFA5OS9uLzdEbnJwT1FpWEtremZpM3F2WWk2T3VjcWwvTlEyVmVTdW5sSy9sWHV5OVR2MmxyUWZmazJTTnZnOXg2a0xYYXU3d2V4OCtBQkwzS1NrR1ovY1gzTUxkU0xlaGlaY3lWUHV5UDZLNEh1cEdQTGlZUnV4U3JRdjA4OTNVeURtR2ErRm54UGx6cTZrNVdhWGlma2FzbGhMenZYaHVJWUljRDBvdEYwQXRoNG13NGNYclBvZFFxOWJ2RlpwYldtYy8wZUZkOWV6N1UxN1BiWk9MdzltMnZ2emRUV3BYVTVib1J2Kzg1cStONXYvNXZqa3pVOGJzQ1lQWTlIVjhWbzFOQ21YaFBkUGh1TDF2R0krNHo5eFJHeDZGenFTbFRoUkRQOUpQYWNNdGJnbXF3elBNNDlIejJoeTBxNmMvSC9jaStuZXhtM1ZNVkZvRmMxZS93bzVsZnlPcy9qeDdqUGNqcVdCOFd5dnZ6WS9uUDh1QkM5NE1YekdQNi85SDF4ejh2cXVlWEY3Tng4aXljZmdlNnM4S3dsZXRjcWVkYkJPRm5tUG1pR215QzI5emxlY1pMNWRXRnJNaDI3UTY3RFdNVno0cG9SMzNyaWVRaHF6ekYvemtYaEdvdGVkL2U5OTJSK2VPNkx2UDlpYlhrcC9pN3p5THhPdlZWL0x2a3VCb2U1V2lvMVo2Q21tOC8xc2RUZ1l2ZHM5QU1kOUR3cThVRXl6eGJQQWV1aDkwTnI5NTdDL0JwUEFlVFp2WEZVZk9aSTROMzQ4NVp6OEZJOG9aQTNmLzgzMTFmSXhoT0RwOVo4V2JWK0N6V0lqWS9zOTVGdXJvalZqeng5TFhFUjhHNGNLMHBKMDFuNEJmMEJxU0VHejZ6Y3o1VnJSNjRQUHNmK2ZOV21mUzIvUmo5bHovUVlsV29UY1h1SnJlRVBEKzFXWG15KysyTHNxcythMHRpV2VrdlA0L216b2hmR3Q4TllkZkRFc1NUeXpCcmtlQld4eCtUblJqYlBGRGdmdjNnZVFndzhSaTJ4UHFBbTlLemlUeS8zTFRpVDV4SDFrRTJER2E4cEZmOHVjNzNuOGFkNW10VU16cjJIb09rc1FJL2FjdVlDKzNwdEx0MXJpRUxRME1iSUhuUHNiRUVyUitCdGhZNnZWdFJBeWU2dCs1SmhLVWpzTkF2eDJ5YkllcEVaL3JEUWh3RnVZT1oxOElrclhmSGVjdzlqbWdSTk95TFdUdlkvUVcrRnhOK24yR3F2UFNUd3A0ZDkwc1UxUFNyRldYZExqR0x4ck9iOVdmREFDOTNNQzRLUDdmdUg2RHRKejkzR2tzd0VSdkFwRWg1cFR1eTV6aXA4bXEreWZxZlF2c3AwNGtVOElONWpSQlpVZXBER0xMWmo5NkdVODJmYzl5MW93eE9yM1FLOHRvaFQyTHQ3NHo1dE1XbjIzMVcwT0RCcU5WUzhIZ2RqNHhXOHBwSGRKMHFZWXBVWVNPQnl1czZNV0ZWMXBEdmU5WTUzdmVOZDczalhPOTcxam5lOTQxM3ZlTmM3M3ZXT2Q3M2pYZTk0MXp2ZTlZNTN2ZU5kNzNqWE85NzFqbmU5NDEzdmVOYzczdldPZDczalhlOTQxenZlOVk1M3ZlTmQ3M2pYTzk3MU44RzczckdkZDJ6bkhkdDV4M2Jlc1oxM2JPY2QyM25IZGw0TjJ5bTFzVzIzbjVKbXY2NzNLaEs2M21hdzZHL1ltdmRnN2twUEdyRWZ4RTdDNHc0bkRlSjJHcVJiNldjYVZlVmRYc0ZYbzZqbkszMlhycUcvWE9mOFZzK0x2eDc3eVhmejJuUTBZdEdrcms1dHBlNnIxRXZYMm8zUTJpMUJsNVhkWTFkNm1xL3BtNXZsTjYwQTh1c01ReXM4TFZpOG1IazVaZmZNKzJQTDExZnRZY1V4bmJ5R3kvVnlNKytLQ2k5Vmp1L3NzWEZ5YmVFZEpQMFl3Tittd1hKNXdFRHAzNlZIVWFMeS9pcmZ0YnpIaHBqTE5jZGVhdFZQTWgrdVREczVIN2ZjMjBuZ0Z6cUp2eGh1b0xkY3ZTNWt2LysvZTVhekRycDJDM3grV0w3SVlqSHdCMjVWMWlCcWpFZlJzN1llL3ZzcFBQU25aVEhCSWtSbWlydjl5RWRiNmVVWmtlNUx5Vk93TjVjKzN3MUtGcU1OZHFPSXVNWUtqeHNzYnZsWm5ROFpINlE1MUlSL29VNzBYUU84VmNDMzFwUWV5N1BCN0t3M3NWcjlzSmIrL3EvVS9aYitpelhmbTVsOVQrenJ3dWNHdGViWTdWUDhaSXljK1hCL1EyODVKTitYOEZFOCtPMlhhM3ZCcWZ1SDFxL0I3bjEzZWFtbjF5djdidGxyeUd4d3ZzU0lyZDFORUpzTFBDNmNxK25qN3FVVExtL2hzVmJMWDBySnoxVGp2WnlSMmptdGt1Lyswbk5hZWswMzY2NnZndWMzM3hQWmZKMFJ0dGRrR0FKN3cvWnhsbWNUcS8zdVMwNE0rQTl0cTJxZDJUN3FqWTNZUjg0S1ArVTRKUSsxRnBESDZ3OUZyRk55TFYrTDN6YXVBbS84M2NaRGR0MTQxMlZuRHJIYUVlNmUzQk03UXR0OExia05MQWJtSHZ3UFh6OWp6dDJUeEdkMlNtY205RC9ZNzB0dURjZjIyc3VnYVM5SlBOUVU2c1RnaXlXZkpmTi9qSjIwMXpVMndjTGVneWZwekNoNC8wcC8rcXY3ci9ON1VldmwxZWo3WFlpTHFJdU52RnF2REh6dGxpUWVmYnROYlZ6Umcrd2lmMHMrWjlUT3dobzlDcmJIeHUyVUlGUDdBM3d0Ui9zWHhlL0paL0JSUzhOc2ZrMS81M2RmeDROYzQ5NDkxWDdOU1pXL1V6MzhTbzFleVJmeHdtcHh3WkZ6QTVsYnBkL2dQbXcwMUUvN0NOWEM2SnY1OVQ3bmhjYktjNGRhMFZNbTFLTWxzY29lTE1JWFp4KzZ3eTJjUFdpVTlFeWUvd1c2b3czQXo1WE41UmIwWGdMT0U5ejdIR3ZMNnpIQ2gvSHNlKzhXL0FPQnp3cDVFL1I2NE41UVMyUDVXNTV6OWluY0E0dFA0aFk3RDFsdW52Uk0rQzBaZzdCektzV3VIZm1veFQxOUxDY0I3aTQ3Tzl5ZWlHK00yRU4wZGZMY1ZEMDdMSHNKSE9HemEwVWRSODl5MVQrdTR6K2tZN2NQL243WHVKNUNYTDRHN3NiMDhuVVVuT1YvSzNnbFdUSTJZZk9RemQyWFJGenpSQzZubXNNWnN1Wi9iVzc2Mzg4WEthK1hyY3JqTFRBeVVEdWJnNGNjT3krOWlwcVpBczlaMlFkcE1EYkcwRStyNkRlcDhKcVY0dzdaS3pDSDFHdjJhZGlKb3FDQ1QvTFprKy9vTmZKNWJRNTdvN0dXRGw4OTJBZUxYdUVGdnZuenIvUTVxajArM2F1dm5SODU3em5IWlFrLzRIZmhDYmNJVW1NVDZnOUY3a2FtODFEa3R3VGQvaWFNNlJ4d0ErdzhRVFF0OEswbE4yY1pQaGtORW92OEZtVys5RXRzT1VsbzBiZ0t0MEhpN3hMTHBaR1U4Mm5FK1pYeHlkazZmWXROMm0rK0ZPODdnVHg2WnN6SlZYSzl1cGdiWSsyalZnRzcyTGxldmJJT1Z1YVhlbnVIS1drNjI3cStuM2JHeGQ0dFMxNnhHUVpHWEZmMnRBWG1vYUJCOGx5TjFiOENUM3RzYU5pTnJ0TG5Jc2g4S09BQTJWNzFmRTF0Z0RwNVlCME80cStzRFVGdnVHYXY1NVgzazFsTVcrZ0hDejdhbVBjZnVNWWd6RE8rMThYT2h3OTlOYzZocWxqWHQrZFRzNzBSYVZXWUpNV2V1UnAvV3YxOCtvUk51UFk1OWVkNFl2OG80VE82ZGlPSUg2QTJldWl6KzlvMEtKblRUcTh6M0xBY0IveDQzZUUrUktBOVlucUFCNlo3NGZNL1ozazYrNHpqOVB0c0RnSldIRFJ1UGwvYnQ5cjc4R25MK1JjVjY0MWRUOWIwUEphL3UvWXlqRStmcndIdlJkSy9aQzg1d01jRDM0bzJNajdXWUFZWStHL1ByOTgzWld4ZWkrUG05eC8vMVgvWDJHZm1palVLQlQ1MEhWejhyNnRuOUE1eFFUK3UzZmYvTy9LZHMvaE5leHNiY1JDMzEwSjNSK1dkellqZVhtRjA1amVVK2MzSE9IQUZuSjhZU3cvWkdXWkI1bmtzYjJCN1orbTNVamduS3M3aEhPc2s0bzkzRDdVUzBvVDlIM3JZYksveEZ2MU4yQlR4QytDcEh0WStlaWoxMDIyOUFqTmJneGV1d2xPK1lDOGVjWHdkMXhYejlIWkNZdWVkeFZ4RXhHZ2VzdWRpWCtOOFl0NTdpTEJsTCtYY0ZIRTcrNHd4NmJDYzNFbTU3aExrQW9mWDRmc2pjQmE1anRQYjJKaTl1ZXc5dlNqd242N0xTL1pGWEZUeG0wZm1vY055anoxR08rbzFiY25kbG5QbTJIaXlkYjFVeGNFcDg1QnI5M1JhRWVCTExmTmQwUWYrOXJ6amc5eHIrSzZrUVZEQ21oYzR4UjhvYlVnZVdQaE0xL2wvdjk2STI5QXQ4Q0hWZW1YNStvbk4xYVNPN3VCWCttZEhPUFZGSGlwZ0dkRlFrMnNkZEFqNCt5eHdTMWwrbm1ITTFPN1ZvaHBvdjFsYnlPVUZkK1pnalR3ODM1UkhuTzIxN1puUGZ1L3hldmlISy9DR0QvRzVOSHdxamZtcU5NZFN5RXRtcEdsWGE2VkxMSHNSTzB6Yi95N3lrZDNHZDRGVkwrRnBpeHpsNVJHc2Z1bnZLdXVxRXROZnJudWM3eWYrVWt4WEdjZGVFOGN3T3NEdEEyZXhaN1UycGJpQm4yVUpSbFR6TGE1WldPSzVWV0VVdjg0REx0VFcvcEo2V3BrNzlOUU9CdTlselNiSlV6dWFzemphZjU3SHEwMmxuc1Evb1E0bmVnczE1K0ZZYUNEbStwK3lSd0c5RDFtRDIzSnZCU1R5WlZIejdUZXJlSFBYNWVzcXhtVzErZVAxK0xuL2lQeTJ6SXVvbTIvOUF2NHR5NFZaYkl4bmVmK1BOSHRaWDByK05rSG1UOTdYY05iWm5uemZxMzd6dmFyS1ArWUludC9wdnhTd0dwc2dwZ3UySDdIWTBRUE1mY2JCazNsbEtlKytpaStNT3E2Z3hKMnF1U2RmemhXZUhha1RWV0ZFRCtvWlFleEUrTWtZWTlUWWhOWms3Y0R2UEJTMW92UFBxbkNBRCt1T2plakJIUjlvY0RpTi8zNFpiL1dYUmVQN0FUOTUyWC84UmJnTXpnZDkva3FlY0NuSDk0Q3JLSFdKMTZFNzFIb1c4TGxZN00vMlF1aGJFYjIxZWh2ei95OWlJMFEvNjdtS1IxZm1IY3I2NEZ4bytwVDRtNXk3Mk9BeFFUK2R3LytYOVlQNDM4N3pPQy9qOUI2TVM1Rkgrd1Z1YXoyT1pvbkRYS2d6Y3I3ZlkzU0U0L3Y4ZTNCNHY4SkZ6ZWZFSWQ4eEtKKy9aM084VDkvbHo3UlVmTiszNSt6VzRuUjNTbnoyVHpyQ3g4YXFySitxK3R3SG5GV0JVOG80cU50REhmTmMyLzZBNDM2Ky8vc0w1dEdpekNrK3dwRXRuWk5uOTVCREhua3NjNVBQNDU3bnJNYzU0bUhHRFhUZWc5ZzU3YkZRUzk4ejQrSytjbXdROUNLV1FUUFRvUzlvZWtyZW9aRi85b0NqNllQMmw2bDU0KzAwME5zcDF3bnZ0OFI1bndodUpudldCdS9sT0VrUU96RjIrNVRFdzNQdk0vdk5BZFRoMjNzOE5uNWkxOUI2Rms2SnJvR1dkQkE3dW8vYURiWWY4ZnZPOFZTQmJxNWwvVS82TndnTUZzZG1QUmxOMzdVL3hITXZNR3JSSU9heG1SejdVekZEWlk1M21nTXRubXNrdVdvNi8vZVhxWHpQdWM5ZzVrMEQ5MG1hamxhUmQrNTdsaDJGVnVkYy8wcTU1aTc3VUxoamFyVjVlUjJoejR0c0l5eDRLY3BuQkR3VXYvNlM5N2ZwdXRKTGhjV09jU01LZjN6QW5NUGpodWFyWTlGVjh1RGlIS2pkVjdGMUo4RnVYMmpsUXc2UWhtaVNjNUh6ZWZkQjlOMWNqZ2t1ZksrNkpxcklpYTZsMjh6WFZmMTN6RDJSQU52WTdUY3dqL1ZLNzdsbmNjNTRHRHNIKzh1MTc1L3VMN24vdHpKblZhN05SWkR5YXc2ZWpEMXA5alhBelhla044ekx0RklIR3pTM1cxdTJUMHJNVFZEVU9CM0RQaFVWOXRnNTBZY05BaGpPcW5XZ3luV3A2dzFhaDZkeURjMHFOUjZ0T3ZjODEzMDRjODExcGgzTzlxYkhqNHM1cVlwOEVxVjYyVmRxRldIY1hvV29RVWRRdnp3OUwwN3l0aWZEbFlmb3VseGZIVzZDQmVEVGVDOG5QWXBUbms1TS9DTkl0MmM0bE5HUzF6YjYwRzhsbHNQUFY0NWxML2JYVCtINksrdGdhdlBqeHUvaFhPNTljbDVxMDZCcDBGTDk4OFIxQkM1aC9zZk0wSUtGSTg0OFl4OWE3VlRFNCtWL1IvMFV1OE5ONlBiZlMrZTgxTVBZZjB6Zm10cnp2LzYvLy8zLy9tdmh4Mi8vK3IvL0NuNkdxLy9hKzIrTDljOGsvait6ai85SC9qZnhnM215WFB1citlci9wSDVNLy9XLy94WDZhLzlmLy9kZmc3RzJmb3JOcmU5azlCKzJmV3g5NUR5RWxwTUVPcmV1OC9mUmZoRFR6YURwN1o1aVRrZnNkWWFOb0dsdmlOT25nZDV1QlBHUTJwWVQrNmpGMjh2VDVScTdkZ1RoSmJUN0RTN1JiM0hwdUd4S1dNTU5XZGdzVlY5aHQ3ZG14K2tnaHExcEZpSzZBcG95L0hiaEhydmVkdkRlMncvZUg1K3piUWhzdUp5RUhXVUVRU3JYQ0xwMkZPanIvV0N4akNCVVh6aHJkcTJuQlZCU1lGaDVtdlA0RFdCR3hjL01wRnk2SEg3anA0OWE3Qlg2MmU5TXhPK1k3SGRXNG5rZ0hCK2MvK3o2eFhmbGxtTnNTZGRKUGJRdDNRT0hRRHJiMERMM3ZteUJkSWNmN0RoN0xkM1g0N3JYWFVKNkdMcVA4bk5MRW9jTllwbnA2WEZoOTJ2c1BiME5TNk1JcllDd1BxT0V5WktTQmt2ZDUyV21pSmhHQ2pSS3QvK0R5emZrcGFmQjJQaFBvTGQ1NmY3SHgzVEF4enZ4MEJEZWZUYWRCZjIwMXpIZnkyWEVVMGVmTmdYcEZFajFwdDk2VDYxOVlEbnZnNWlIMmtldVcvNzNFNlc4SS9jclpHZGFXNWJ5NVpJRjJWd2JIZnk3OHYyeStSKzZMMGxXcHZsODdhRk0wMnZmZDl5Z29XWE9QZGVPQmpFL0p0bDRPeXc4ZDRlYWh4cmJJMk8wT1BJYzdCcHlPNUwzcGI4Z2N4VllVU1FoNGdKcUd1WGJvckVKTENjWk9VYmZlUisrQ3JtYlVpaGVEUlU3dWI2bW5zdnRqYml0dXdHaFBtbjJCUFRLZlBkVG94SHdVSTF0bnhwcHNtT3JsSXB0Qk4wRFdsazlTNjZIbDZUWDRjY2JTRkJablNtc08xNkdmZ2ZaZTR0cWgrMGtLYU10clA3NDhjalRRcmtlSmFVRVlEYnMrQWxteGh5akhSeFBoZC9aRTczQnd0Z2xRZXhJeFVDUHpPbVdlRWxpVHVzc3BiUm4wMEVqQ2l5S1RsTVBWU0dsaGpIcDVOZmhzQ3VhWUVtSnl2Y0pGbTVJaVNNSnR4RVVVSGdmbEN4c0NTdUY4Sm5rRk9PajRjTkV3UG5BYXN4cU40Z2xaQWxpSitXdzFlRUc2NjNsV3d3MFF5N2hCUGYxWFVDdW9XeTBaeWtzV2Rnc0xJaklrMGpaeDF3Ry9kanZFbVMyMkxIdmN3aGRneXo2MU5QYkN4TFRiNVhsaFU1anc4SXdIN1Zpc3Y4b3RvUVd2anZLejFKOXVDR28wU0F4MWQ3R2JhRHhCakdkaFd5T0xGNDJHR1NCdDV0QXA0c0JNbE5QajFnbzlSNTJuUlNQMjFGZ3pkZGlMQkpwTVV2UWlLVnRlOUowVWs4L0lzRlowY29BQ3ZtUmxwa3F2SFBNdnAvWmg0bmZTT1Y0bCtZQjJ5TkZXdDAzSncxb0NZbjduc2g1SStjRys5dVcvZjAwUk1SNDViWTBtZDNOa3NSQTBkSjhnT2p6a2hPZkUwNkN1OGJHQjhvMHAyVHowaWJZRE04RVRTaVQzdUdVbnFPLytVTzJxRHdXZHJ0OHo4UkgweitqVDJiczh3MUtPc01vT0VIRmZFWHRGUE43My93eE16N0NycjBOOWgrYmdSNHV3NmZXenorNkw0bVB2bTg4dmIwbXJwUDRydDJDZWJSZ29YTy93Y0xKSUczUG9hMzkxTjc3S0ZoN2J2L2RoNVJ6cUlWdW53NTBjK3VQRzJ5KzZXQ3J5bUt4dExYR1QwUFkrNE8wQVhIT1o5aFBSVHBxNVdmUGtiM212S1JBTjQvSEtzcHdUM3hmTlNic0xKaXc4RHN0V2tobmtIYVJuc081OFhtc0ZjcG92SFZ5dXF4U0MvTE00ZkhiOEVsYVlnRmxCTUovUE01bDZ0blpHdWlUcVlOYUh4aVpxOUNLV3RuZS95UnRHOFE1SStYdnVXekJKblJmTW50clc5Q0YyRjdzNmFzVnQxQVc5NURKL3UwMkFIZlFUMU02UEw1bTJSN0V6dElXaCt1MDQ4SzV1Y3FoTnFKdGpoNkFXa21zZG9MQk9yZFBPVTNwNE95cWE1MWxpUmp4WGJtTUx1ZUs0VFh0VE5vZzFLRVZMZWZHRkZ2dDArVzQ4M1NwZGE4anh1SHhaTXRsTE9PUTA5ZUFGUFg1Tk1WcXZUeHovUisrNWJ6NzI1Ti9aK2YyR2J0amJUcHAwc1E3L2YwT2oxVXFXdGJuV3VPU05xKzZqanFTVXBuQk1DRCsvR3pydnMzS0V5UjJvTlFCVkFrM09qT2VYRHFtWi9ZcGwxT2I4RFhGMzBIeXlZYUkvM3NtbCttaDNVbyt6K2s1Y3dBcC8vSDRmSFBMS3JYM0FCUVNCN1gybm90UFM4cDhYa2NHc1hhYnNPRWtnVzdxWUNkak9acTBDSlhqeU01b1lwbnY3RHdOM1g0S2tpUzhuY0hoSDZkYlJlL0ZjeFRpZUIza1M3YURtZUZtOW40emtDQm5PWTBvejdOY2NyZnFkWWRSR0g5MWJ4SHIrRWZkdmVVeGx3Ym8wRTVoanNyNEgyTFJmSzhYOXVHNWxPcno2WGFRM0tkYk5OVDVtVVo0ZVkvdFgwMVB5clIwN2NqWG5RUWtXV0k0VDRydjVhVGNSb25Dc0g5Yy80RTZhMHdiLy8xSFY1dFhsT0RPbEtPTkdVWjRFOFNPRTFoaDZpR2JxcTk3Y2YrT3M4WE5mb1Q1ZWM3SExSc0w4WjZlQkRVc2YrWXkxZWMwWkVySTd1Uy80U09Xa3pzUlBsVzJWMnBsR08rZTYreFAwbG8rejU4ZjhQbXhrTWhCUTVCUnc3S2x5YzV1VWYvaE5vcFF0bzA5MTFtSmR0eFl4cWVuNXYxNU9ROXRPcEd4MHVtekJmSjMzSFZXK0RTa0lIdlBwODgzZXhQcXJVVVFtL016MTZrNEo1WG1Ib3RwWTkvdHIwKzMvejdudkNPOW5lQ1lwZ1NnOFlMV055N1dEeUMrWHBLRlEzdVdHWWU1cEJLdkRZMk5FYkhNaEh4NUQySjdwVG56M0dHTk5aTi9weXdibWtrdVFUenV4WENmR2tsbDdVRnRYM2lMVGVvMldmeTJpenpkbWJ1TjFYYndTcU1Cd3VIYlBtcWZnczJwbFBReGFzMUJMbEVkRm1HUzJING1lbjlmZUUvWlBvc3RoOFhXOURNTW90OGdJTDhaY0huRzAzdkRraXlHR2o5ZkFFSWVRYTB6RG5JYUE5SkF4cUVRdTBla0cwWnZFSHVmaVNQVjlwQ0Y3MkxxdUkvS2M5ZldxYzcyUzU3VEhzN2JqRUlsNStrVFNJdnF6bHpDS1lLbUhRVUwrN1FzUVdrc1FYWUE2TDg4eitBV1czdy8rdEp6THdrMVZ1Y3NTVC9QZTVwTVlFNU9zdmN1YzBDdjZhUkI3Q1NobVB1Rk0ySUpOU014UGxWMnRITC83VGRmSk94VnlFcnpWcmpIYTNNNmkwOUphcVJFWitjUnp1aFJYOXNMZHNzd1ZwZmZldVcyNlQ4eEFpbVQ0bGs0RFJaT1FuZ2RaaDY2c0hjVzF3MkxuellnV1hGNlhjUSsydEdDUkVwVDBuYUZUTndpaUIzNnRlZHRwejRLbHpWeXV6OHphTFpGMXdDZE9aRGVLc1FLZ2xJTUVLUU5udkU0aXAvN0xDYm1OZkxUVkFHb0dXZnRVem11b1I1dElGZWYwQTV2eS9WWlRDek83OU53NVpKVkZyM2VmZ3FRYXRPZ1FUeWtaREdxSWQxVytsNGVkM2FISDd6dG04VzBmRDFKeXllUU1uVGVmUzdKTkQ4SGFUbUllZUUzWGw0ZnR5ZGpGMFY1VDRMTUJ4ODFXSndEMXp2eHpHc2Z0WmJFZGRhbmFUZFpmQUYxWXF3NzZZa3gxbjJYOXlCcmpLLzh6cEY0Tm92dHMzTk0xTTBqdmxmaEpmUmdUOHZoZlpxWGxmRnNBWWJsbzVaMmtpNWtOWllrcHVzUWFhY2xwckw5blNhaDVTeXdlMHppd05nTEdSdjFNUk95TWp5bUNlVjhLNXh0TzhweVdDRzNGTEY5aUZNWGM0bVYvSXl1aGpmNDdtZ2E2aVkvMitMMlNWbnNRSkV1RGVjajZrZUJYcHNxMThuaU5RbHQ0clQ1T1ZodHNETmQxcHllV3ZEWlh5M2gvVnRLT2lsQWh3YmpRaXg4aXI1UVNjRTRMOGs3R0J1UnFEVSsxNFliZmFiYjZSN2FMZkVoWHVJMHBGdkdhVXZadi9DNVZIbUR4RHNxSlM2eU9pci9IT0FRQmsraWpzanAzYTl2cUhVVXFuUmdrUlJsZFZYME1FVnBDTmZxcDl0cFgrTnlNZkRmaldHTHhDOEw5ek1zVzl6dnZQSzU1Ty93K3Jlc0R3NDVub1JiMDczN2xwbGcvVGdFODlSOS8vbXFUWW0rbTA4Ty9yMC84OHBRYjc2M0xzRU9pc1BETjhTeVh3V05BZTduRkt5Y1hldTViTlVtbnhzZzVlVi9lMnovT1RZcXI4M2k5ckI3Ykc4NWt0K0tPTmF4ekwzZktOdnBpUDdCQnJONHVGbWlXTEs5RnM1cW9MNk5EYzF6aHo4Lzd6VUtzcTNpZmJFNDZVcTlsT3g2Z3ByUWxiQmYzcCttYzk3WHdxMkQvQVhpVng0clFyK0o3ZjgwdHdpR1B2d01vekFpczRmcHFIamVkSjB0UUpiRnVVM0dVc3FZYXIxdW1QcHN2WjZPbi9rNFE2L3E0U3YxV3cyZ2ROMGF0UTJRSm1wc3d5Y2pDVkZqQnYxUlBpYndQdGs1S1N3THBtT3dkbXk5c3ppU25WdFpyY01DMk95WmVycTVKTkNUVm9zM1R0cXZxOFVTTWs1U0h3TXgvNHNTM0VSdmJFVVByVkNuelNRZjVWelFpTjcrT1pnWjFqbnBwbUpjTXVDeXBDVjRPS3hWcTF5M3pXcmxhUFJsT1dTWTIrL1hrYnptKzF6TEdVOUdOV1Z6aTJ0U1drNkVEZDhkZmtBY3c2OWJ6SnZuUlZseVNUZTVqb3lneVBjbjBOKzh0bXpWazZodnY1Q21zRHZOYVpPWnRITk81ZUMxdVNBMVBqem9tN1FCaTVMWFVHUlBONHBrLzhxTEhiWW5aWE1LQTQyKzlRN1MwTzdvVkw4QjZ0b1Y5NTdOZFM5MllyNnY4ZmZCN3F0Q2VrTjlEaTJvVnR1Q3F0TnZjVHhVdGtiMzNBb3BlNzVTRFFKMzJUNzRzc3JlZFlXRW9xZTMxd0gwUklhRk9NS211T3NVSlJUUHkyT1hjMUpGbXZ1NXZVemVtNWxnVHQrbE5YT0ZIK3c1dU5UUHBFVGpZR2NkeDZFS3U5N1NXU2JlT2NlUVZsQVZXcHRDSGVXZE5FSFdmNDJSQ2JWRnNBclFXL1JhVW5PZWJqWUNmVkozN3ZENzZ3eWpNS3VEaHg5dll6WUcyYjAzT1M3TS9JblJ3eFZrMENIZm9NRlphd3lRUzMvM0xXY2VvaDJ0a0Z5dDZxTmsvWGpTREJQUnU2cStSOTREdk1xNnpuSGNOU2hWdkU0TVdNdU1RZ2FVQTdHT0MzbHlvVjZkMVNhcjVQaEN3SjJZKzE3WDBMMjBYYTVUc3IzV0NsUHN2bXhJM0daNzBqVmtYK3JRMFg2bDFBcDk2OXFVbFBEYXl2dUlXZnp1QVoxMFJKcERqZVVIazRiNTByTkt2SURzckt1aTJoWHk3bi95TzRBejFVZGhVblA4TGZtOVE5cWhoMW9iZHRZSE05NmJBbW5rakhMWjN2aXBpa1M1M0FPdkpLRnFSZFJETzgzdnpxOGRXL1Z5ekJ2Znc3RnJmMkMzOTBrK3VXanQxdXVHRlBDMmxoT1JyczMyZlo2YkhlQXd2TmhaZU9naHlleG11MndlZzdSSTByUGFLeTZEVXNDMVNUdUJXUTBaZUduWFk1bHBhTkVFcDljYWN6cS9raFhONFR5cWVkYlNoT1V6eE5wRmhScFNsdWNFaTFFbXM5Z3puYjVkcUU4WFpmK3FKSURKakwxRCtwNVJ6R1FPeDhkWDg5Q2FzaHo5VmQvTjJmeVFmNGM0MjhYMHFwYTQxbzdpaGYxbjZOYk5pYkx2NVhiTGVwNWpabjBrZDhoaS9KemVicDNIRk9hLzEyWm5IZVFNUHB1L1QwVmJVQ1BGeUY0R2FmdmRROE9QQ3Zua3Y3ZnQ3ZGxlNmNsM0F4THF4NmpQZVgrUFd5dUhuS2EzRGM3Z1YydExLb1A4RUs2d2RUdmFTK0xmRTVUOEFEQXBOTTU2Y3JJSFZMVG95cjhqODhnclNXbkwrTktaMjR2K2hyeldmaGJlbjBHMnhiRmNXZTVYMmpleXRTOWtGVWlUbnduUzdxQXFWZ0Q4b01oVlN1KzJjUCtDSDNBbEMyM0FZMWZiZmFuMjRXcjBKd1dXSG5JVEVnL3I1cE92Z0NtRE9TSnNQUmNIdUxzdWovbFl6cGZYNFIwZDdNaFJsVFdBNUZxQXZTM1B4NXI5RFltRHBOZjVkUDdtMklxcS9QSm00d2hjckcrS05RSEkzd2N1Zk9jcStSYjd1NGQybG9mb0NxanVkYVhzRHIvUDk0dzk1blZlMFNPR2ZZOUwrbHZtbnAxTlFVd2pVc0RKVkt5dm1GOS9sUHhsNHhRN3FZL3c4cUl4S242WGo4L1IyRkdNRFVoQ0NZbEpQazZQbFJiYUJ4d1BDbmx1T1lZNnV4K3puR0x0dWFOdnZKNDRXWVBVeXVnWDJoSWVrY0xKdVlBUUk0OHpuTUtzSUVGZ0FYNUVLMXBMWnYybFVlVzRaWmdKV1RmSFFvSkEydHdOZnBXVm9uWEFJZjcwZHpvL2JjTjRacDZyeVAzbCsySHRmZ2ZVUVJiREp2UjhPSTloVmNDYnhMN2IzNStVS3FuRURaenJzNGo1Z2dCakZ3RisxalU0TmpPdngrV2NwOWpaa3Vad3lkYkoyNW5ZSkZDV3FsZnBpZFNWT0szdVlkNnFONkpvNFp4Y3NXWXlLL1k0YWo5dlpaNy9PTTJ3L3J4SEEzRzR5TVhqbnRWT0JFNHY3NU5rTlVMb2s2eTQxUmJ3TkRuWFhlUlBNSGJDUmg4anRvOFhZanpRUkJqU3djem9GeVd0eHBOQ3ptcnRvb3FhYmdrYld1WWZtSnJnMUYzMVhieTVOcjNBTHY3cGpXTmk4L3hjcDkvRXVISVptSml1K1B5RFhraUR1TVora0wzN1NmVVlYS0duVWo3ZmFCSlc0SWxxeFc5MWVpdkhKZEFpRXR0TExsVld5cmVFaFRIZFM3blVJZzlLbkZkY2RxZlNHZ093dzNtTlN1Y2NkNEtjS0k4WHdCYjJtbkpiNTdrcTFYektJbmVsNlhmbkpSdyt6NjA0SjZuS2drV2gxNkxFVmFuRFdhbmJjMUhsc05UZ2ZGNnlENXpnVmF2d1F6cDUvUW5xY2dZYU5iTjFYK3hSWjJkeXhqMnF0Z3E2YWc5R3VSWlYyeXFuUmgvZ1N2YjkySTAwakZyN1U5aTl2N1luVStZYlZjb1Ivbk1rNjlSNk5FZlhFc1JFU3l4NTVIbmRzSUEvL2xRZkJ3eVJTczVUd0dlb3hnL1ZOYnFueDd3dlVuKy9QeU5EK3cvbzJXUjRKMWtQNUJ3T3RwY01GUEhTWnprdHFyMmJtbnZaSVcrbC9qeitGVDBjZU80azA0WTQ1RVFYWTRTWjhTZGhjMjhtLzI1QW5CL0c3UGRxeEQ1S2VaeGFMK2M0eDhxSncwNjdFVDVsZUlhbXJDMFhNS2FOUUFlc2ZtNC9LTTVTaGYxNGd5V24yNG8yeEJxVnJDVzR4ZXpMeHRQTmQ5K2EvSTg1UjRsRjlRdGkxUmNmK29CSFpIekx2VnB1TWNGaTk2NUI4ZE5WNCt3VTdDM095NW1la1Bic1U0TGFvTFh3dVVmRjhreFplNDhpYm9QRGMxM3huY3AzSHVnMDhmVEpWYytaNEtDZmM4a3psL3BKNDFNNWVsWkQyaFRQM3VyMUpUaUdzK3YxaEdyRzhEbWZxNm8yVmF1blVROXZ5R0wyck05VGYxM2R0a2ZFcldKb3p4cXVpRDc4S2Rab00yRG5RUHExZnYrdGF3MVFsMy85K0tzbDBIbGZvb01qbG9kZEpQMXVzblBBWE5teHVTU1dNeDhKekxHTXU0S21UVDNFY2FVYzV3dzFNOUd2MmxidlBYbFBSS2wzZEZFUHBPYTVwdDVET3RrUFdlS1l3bmhuY2JDMHNjdjNLNkU5QXJiUWdQbGdaeE1iYXdVcnpheStKT3p4bHBDdmw3RTh2OFU0cXUxdjErMHBWWStmNURSbDF4Um5BTTlEQ3BMWVY5dnZGWHBMbWFidU1iNWdvWjYweE9ka3pydm5lNm0vaTh5NUNpZjJuTDVKc1pZZHVtQlhXNGdKU3AvVENuRTU4SnpPWUNYT2FrZGRZQk9TODNjZEIvaUxCLzJ3dzFwOHhHTEo4S0FXZHpyL1ZPVUZjVDFHengwMldDd3pxczUzYnI0M2NBbDBlbUhNMGRkOUpMRDlYK0ZEMTkzUDNDSEZncHRTL3h4MTloalpXUitHeE1OVmlIS2RFaCsxNXRpTktOaWVMdGpaQ24wck1UKzQ3bTJsOVNtN3gyWi95ZDZYaHlJcU9FWUxydE1JL1RHSkgxYkdZTjg4VHBKMkJ3bzhvZU9ZamRMM2kzb1Z5N2U0c0NkMGh6UllZRzVmMkJWV0NlT3RndTJITjMyTFRkcXoxZ2xwaHZ0SzY4RzYzS0RDSEFUOWRCVFM0UFI2UDhzM0wvR2xrYmtQMmVjNnBuYnV2TW5XNGVqY21WS1l1MmQ0cldjMVhXdlZlTDlTMnpYbXBCa21zRjg1UStycDdRU2Z4a3Njek8yWDlDdDZJTmp0cDZUWisvWUZ6VEw2MWpYTzZoWjhQaE9kaDhDQ3VLTGMxK25RVHRIbW81QWpmVG9QQzFybGYyL2JEalkrbWYzU09XMVl4WHhhallPY2F4TW92N1BNWWovN201ZGJLdVY2bWQyaGhxRStDdllxZ0g4bzhQTlA1d2xXWnJNdWVmdkpGK1lrMXd0N3JhMnpPeEk2WTNrOVdlZ1pselFFY3Z3RkphNmh2WTJyTVFjOHhzUExZTUh5SjlCaVR6eWRyazdXaGxWcXdsMWo1YUVhT2o3V0xoSzFjbDczTFdzNHo0bnU3QVZYWE9JS1c0SVB2aUh4VGxqcU9WVmFheFU5SUdWZWVBVlB2b0pMbVQvL1RQZ1pIT1hNNTFidG9QRzg5MEc3Zm42K1RxaU00NnJXRHI2NDcxZ0R6M1VVNjViejVLZVk3Y0VXVFhEVFdRWjZSRE1yUTE0WGk4SW56djBXTVVsMEh2ZGF0dFlhWFAyNTFibnhsL2NFLy83NHJxOXg1Uy9xcTZqaHZQNEM3bnptMGNTOUc0bzFtamxHZGlPd2RrdFBGeHA2MWZPMVptNVJ0N1lOOTVyanRsNHZHYzh2NEw0ZVZjYVNud05YNGRaZjBLZFJ4bi85QXE2OWdzYitSVGl3T3R4N2VXM0hOWlR3WFhYeFlPcGMvSXYyRFNWYzJLL241a3VkcW95UHVBM2psMDBKYzlvMU5rSFRYckFZYXFDM05oRDNWeitIY2wrNzl0bFlTNi91ZXYzdFd0ejlVKyt5aURWTEQ5NnB4T0E1US92MTRMZllHYUh5SGovcjJTallweXB4K1MrWjgzVnhZOWZnOXVkMUhvem9vcksvY1dYOG1OSVlsbnBONnZHSkVvYXBEbzdzVWs3QTArTjBuT1BCSkJlTGo4c25UZTl3RThUckZkSE5PZnNjNXdabHVnUWxYYmNTVmw4M2swSjgyQ0FMcnQwRTJ0WUhHS1FzNWhTNEVaWDd2eFJQZHNFWnZzUS9ybzd0cWFVTmNDSS82Qi9xVkJUcXN6QWVoYmpVS2NmbVBDNEtMUE5kTFNiOVJmaXkrdU80d2docnIwMUh1MlF2dnpuTzdLcmFBZi9jdlY0SmQvYXJ0QVV1MnlPVThXZFgxeHBReVlOa3ZuNkw1NWJhZVIzQWNGMnlqNDBQcmxIcDh3TTFUcW5YTTFYWnYyNkJSNnVKaDFYU05QOENMcTFXcnl2ckU3TWNML0VxZE9CdWdFOVR5U255dGF6dk5wNitFdThwVEluZVdsempyS25iUzZ6YmZ3Vk5EQVhiL2tzeEFSZHdRQTd4WnBlODk4a2g3cTJvelpuN3V0QlkxQlVGRmtzUmYzVVJidTFTdkYvOU5Wd0x2M1lVcTRCcEVOUFlSem5lNzNnTXpiRitnV1h1ZWZ6UlVjYjlGZmRsV1U5Z3YvUEpoK08zbVplNTMvd0Y4L0cyZURhWjd4VzBadVM1SE9vTzlLT3dhNnhJazFaajJ1dmllSlJ3YlZ3TEgyTFZzKzlUbS9xb1FrT3pxNndWY2g2SHdQS3pacDk2bFhYMkkvMGUrYjJEMm9yd1FSS1kvQ0ovdzNuZy91S3RUWmorazdXM01oeEJ6VDVqN3BWK2pKc3ErbWF3VG9wK2tIbSs0eVNWdUNIdXNUN25uSFpScjg1NzVGSmIrZDIzekRSODR2MWJFWk9uR0xCWlBhSDEvczkrZjFKUHhWSEM3aDZySTB2c3JGM1k4N0plVktZeGsrbGJLT21mNTc3WkIxaUJUN21VbjYyNXJIWldzZWVwbndNK2FvM2dQbXRxbTQzbDk4Ym45Z3ZnOXJQeGFRWXgxVUxMU1lwenRaTGZkZUNibXZOdlFFTjg3NlBNQysvUWovV2ZyTUVLY2QxWXFWWjVyUFppN3NOT1hrYzhrZk1sMkExcEFPTXVkU25sMld0V2FlRUs3VXJRdDF3ZCtKYUt1a0QyK3pudkZYd2Y3QmJFcjUxU24rMUtHcGN0aXBGZFZ6ZjRENHljZWVGTWJPYnp1ckVFWFpBNFNIcW1reERMMmVkZWdYSXRiNS9WTVBzeVpvVFludVZhbVVlenAwY1JpVVB1YVlkYXJkQ0s0RGYvd2ZNYnZHSlp2UDlXWDIveG5UUlpuRGsvd0dQa21vcUhzWGl2YTI4SXkzRXI2OTlxM1BWNjJKL2hocUJHUkdKYnBTZjJUK3dMWHF1T1hNSnlGVFZveTlwYmhSaElDY2NBSEdXRkhGaFZPNkorM2x1WGozd2REUW11c2NseWliRDdjbG1OQ2cxVHpMbHpSVjJQdFEvNG10YWlaMmJYTC9uU1pHZThHbVlueGNoVTBGejV4NzZqbjc1cmJGbGM2cUZkQTd1WHZTdGZwMUNmZDJKekZRSnVwL1RPdHA1cmZ3amNOZURaUXZrNUhoTW83VWZIZFNHTlBaOGo5aExIbUlLbnJiVnJEYmdmcWN3NWFXQTVMQ2NTbkRZbGJPRTc2Yko1NUtUL1EvRVdqVUIzMHFEQnVWOFgxaHVkZzJzVWEyWjhIcmhEcUQxem5hVSs4SmxscjFxbHZpTTBSL2VlaTFrK2szdi9vSmJRY1BXT1lXOUZQMGFGRC8wcjY1TjhUVnh5amwyNDdqaEhkcXZXUno1WWQ4VmFBQnRycVN2emcraU5OWHVmUVdwRVFkZFl2VUg4N3F5bFYxcWR1cDNBZy8wUDNKdlY2M1ZabmFCdWZjbk1QT3NQNXcxOWszanR0T3huREwyM1FxMnBZZy9KOVBxNVZ4ZjNMNitvTy95OWEwWGQvaWFzNzFFMUprMUhLM0ZDNG5ZanRBUW5CRDNrdVMrUGM1WVpMaUhMUmFxMGZvMlVOQTBhTE95bEFwOHc4dlFodlMzMjNYeG44MDd3bFp1KzlYMUtrTmtDVGwwNTMyZnZMWGtiRzNzZmhRbEdvelh3S2RpNU1YdjhDTXVlMmN1QlBMY3lqL0VNUno4bStnNTRwS1RaZ3p3WWNNTXpvdzk3SXh0VHBYMnd2ZmJCTDVMdGQzbGRrTDEzbHI5ei9NNGNPQjg0YnFmVitqRTFzYjA2WFpEWW1ZOFYrckNEc1hqbXJRcjIxbWg0OGE0UzcxR2ZTekZjK2NoSkxzd0JGT2RTOWh2Y0MxcGdnTmpaNDZPaE9LL0NmYzlxTjhuTWVDY1dwV1RCWXNZTUw3VEU3QjFZVkhzYkEzZEk5NUZOZzlrRGVMTDdVT051LzhTb0JWZ0REN1FjcWRick9vbW9yVkQ4SkQwS2MxOVZwZmdsL2k3bU1uaDBmL1BRSk9tWm5JTkk5RFdWV29WdnNVbjd6WmVwcCsrVzdQcHMvV01YQTJlWlhCbG5TcEQ1OE1yaTVhYjk4Y2ZzTVIyK2VpcHg3ZHBIclJlTVdvdlFtcDcyUXY5aUxGekhWL3N2eGNBMjJUbGdYSVpURnQ5bFp6SkJWQ3ZvT1hDZXRoV21SR3FYeHlOMlZxeUU1NjRhdDZLTWtWdGhaS2FjaC9VZHp1cEFuL0M1YlBJOWJUQXpqSjZGbHlRMlY3Mm5EL1lPTkU5d3VNaGlydlNlc1J0cFY4NmoxcDRiRmVaYnJ6RlV3aE0xbG1TK295UU9OZi9IeC9SbGRKTjRrZDFiWHp6THRBNys1eGZuZUd1aTIvU2l1aGxxejBXODBnLzA5c3B6YllvQmM5Q2JlbVBqZzNQVDJuR21yNkEvVEwzWStmQVYrL2IvUDN2djNwdzJrdjJOdnhXVjUxZjEvVDIxZG9LRWNTSlhUZFZqaUJGZ0lESFlrdEJtNmx1NmdRU3R5eUp4RVZ2ejNwL3EwNjBiQ0JBR0o5bloyVDkyWWlTMVd0Mm56LzE4VHN6dmRDenZiTmJYYkNLM1h6bkxvbmxlMkw2MzJpMnNTMDhtVkRkQ1VDL2hEaXl0QWZ5ZTVvNlZ5Q2NxaGJFTU1qWDkzbkwxTlI2V1NjckRwZVVxN3l0Qy93dmtFRU44NVQzbEs5OFpQT2JlTlRGYVlnVDU0UGs0bzZ0SDlXKzZJQzZHcjgrVFo0NWZhSTQ0QmQycTJtY1Z1YjFvUDBLZmJHSkhER2tPTGJsSGZKM043cUJlV0doVzFFYmgyRUJYMUxkamxhRWpVZXgwU0N4a2d0KzNHTWtEeURzZHlmVXMvcm9iMDZqTzlUMmxYRTNwKy9NcVROdXRBZElkYkt2ZGVoTDNHSnFJMVVaRDlxN1hxTlM2ZGhES1ErL3U2ZVh6VXFvOGhwTHpHSnJUaC9EcnNEWWV6eDdtM1kzM3NUT3Q0SHRtNzVKekxMQ1crVWp0YnZ2aGxCeThIK3pqQkN5eFZ4WGJacExodllYZmpSdVZNdnY4UEpMN0cxR3dzSHgyMVFiMDg5aEEzcVRjcVlFL2cvVER4VFk3bkFPdzdmSzBHTnQ0VTFVUTRheVJ1cUs4N29wbE1yWFJKdEFyUTFoaCszNnFFdXdjc0tjVVRxeUFqQzRsRjZuZUtnOXFOSWNXZVBBNzVCMURmeUNENHlQbGJUYkJjK2I1aVNhUWIxUUUxc2RuUlVudFAralJid0MrUW5PalY0Mmw3cFRBKzZhNXBSbTdKZG1QT0k5QWNmaEFFL2dxNWxVanQ3TTBxbFF2YS9WOWhidkY5bW1NU1Z1R1ppdzlxcmRVK2JsOHpuSXBYRldnZTZUSW5jMTcwcnNpd1ZxSDJPWWRwZndlMnpMYnZIdWxjWU5ObDlRUllkM1RUMnEzaU4yRDc2bS9QczRTWEtkYzNVWTZEdUhUQWovVEkyS2ZtY082YmNyNGpQZEsxeUNsZWdYUm9VZGNjNEgzZkNTaHNOMGFMTnRDQjFHL0E5RFRoZVZCQVc2R2lHMjVqU0t0MFFqOGNQV2xrdEplMGZvU25JM3l1a2kyOW1wUmFvMU9pVU52MVczclIvT0JqdVcrWmNZWjFtZUtwRmlHdEFaYmFKZTJia3UvWjh1MjVYcXJjdXRHK05hZ2d1M0NyM2JkQkZtTVphMVk4YVNJdGJxeXQrcStJT01KaGVtL1h6NlhrcnR2c3pIb0hnbjg3RVZvMm9xMEx1ZjdUbnMva2ZQbk5JUFh0K3p6RyszMy9iN28rbEo1WEZzalJ3eWcvOTdXT1Vnd1ZMTDBOYnc5WmE2eUtnODhyUXI1SEJXb1d4UldTVjJkTnR3K1k2ZlIxTllhVG5xbGZDYW5ZRStlLzh5T3pTZ3Jsa2I2L3BTc3FTWStTRmgvcnVtQ3JnajVNZGs5V2VWb2ttRHNkWmFHTUNtM0hxME9xNEdNc3l3OXNqQWRPRjNFajdPWStqTDcyVyszMXAvYkRjc2J5VDFQNThSQXNXdFl2dlJHVWdkcHJaNWYrdHcxUmc3RnhDc2NwLzNsZHRKcnpFNzBTL1dpWDlVdnBiZEVHK3VhcjlqR2VxUCtaVWlkUUpYNnp6UzJ1RkFBWjdLMnpPay9SSFl2RkFuUm11M0JzbHgvRDJyM0NCYlV5NEdlaForVEtndkFpa3hpaVFxTjcrKzM1WjdGZXFkVVBYTGlVLzBsL0tnNU9mUFU0UFh1bE5lZWg2d2EyMzF5dGZid0ZMRkdvYzBuVnY3MU5BeVczNkxuLzJyL0svV0p2cW1ta2NTSk12VW5jV3dIZUZuc2UxMUJ2NGtVMjJ1d1ZEbHhVUWFMdE4yb1IvZ2RzYjdaSlJqOWNTOTNDMkpnY251aU9TSUNHNmNjdnMzZnZ0TWY2enVGZU9SUXFoRSsrQlpNcWlibWw3V09obUorbDlvN091SFBFNndQYVZVOTFsRW9yMzNNK2tYTDdEY3lISEZCOHFLVHVDdm1uOXU4UEJ4SklhTDhOcEVWdjZJdnJNdXVGdC9Zc040Vi9WamZwdnlQemZIS0x1TC84ZHdBUDVuL0ZIMysySG40cjZaWnNHV0hnbWdwZ2hpOUtjOUk3aU45WnFFUnhFZnJsdGJxTDl0QzM5TGRqcThrR0JiQXY3QWNKdmg4SkM1UXloY0NkWCs1dUcyY3c5ZTNOQ2V1TzJyT2FPK1hpakprSWNlc2E5ZS9wSEZkZW0rNStucW9mUzJqNytNemFRaGloTmRCdGkxTmFsbEdWOHpTNEN5VTVXRGQvVEtLeHZKNkNMZ0N3bXNJYTJiUFpoZk5GeU8reElPWXVLbSt6czlLOWNJKzFHTjV2M3ptUnRJYWNPQks5UEFMMjBLQzhYcVh5bFdXMWVQNm5FeSt2WkpnZ3NMZjJYeVJVbmtOdWlzRytHdzhaVzBKSng1bk51bllvd25WK2VOOGw4bTNsOHFrdzVKNWRhSVovSjE3M2lYWG5vN0xQcWRqRTR6QnAxWWZhY0pvUVhXU01qYkYxanFCLzdxcVZUc3p3QjJoV05keFByVEdEVkQ3RVcwMGJtMFpnamc3aHZ0Z1NHdlErY2g2c0V0RmVDWGZYVW5INkVUMXorUEdnNlVLelUweS80d2Y5V2xJcnNjMlU4WW5XLzY3a2oxZGJkc2xNZllaK0M5VFdvL3JnY21jaDNKL3FRbk55dEZlVHJGTlNiOER6c1B3Z2Y4MmZIQXpZN2pFcG56MHN0ODhrdnBUUmU3VDc2M243TTI4N0R6T3c4ZXQxU1MvbmlMUzNaNS9tSmJ5OXJiR29kbW8wcmMwWVEyMUpHa1AwZVpHWndlZTd2Q3N3azNTK21PYVMwVyt1WHpzTWo0NzlGc0pqWDJwOE8yR2tZbjM2dkJON1dIT0RsK3EwbUQ2ekRVRGpXQkprTFU3SGh2S3JXMCtqakx6ajlSUXAxalQ5cFplRnExSTNrUWlzMVpKYmdibE1XaytVRXBuSmZzdi9UZzZCSDF2aGhiMGZJRC80N2h0aytWYldDWjMybGgyS25LYitFOXlmREcyYTJZN2RKcmF4L3Yyb1F6K2Z1VUk5bEtaZkZlUS9adjlXQU9GOVZ5V3ppWDRBazNkN1VEc1dFOWtEYjhZY2JHZE43QjBMcUM1NFJRam8zRTdFU0dmYTNVWWQ3dUY2WmRpZmNiNEdvMFZpWEduZUE3ZzA0RGFsWmE0VUE3MXJDNkZ6WjNrUjUreUhqRStSNXBybW1Lbnh4amt5WnozNmY1bFl3TWpxYlBVM1FFNmpNTldoQjFObjh2aEttWDNLdFByS2JkZnF4TFlFREJtcE1nRFZuZHFVQmNaNXo2MVc2VC9rVmFOY3prSGgyM3ZFMkp5UkpiVUs4Y3dJWFpqSVNBblYxZ3VaM3MxYWh6ZzkrUnJucVJDektranVTUkpMVzFBZkJ4TmZGNW1tb1RpM29sRVB5THgxU082OGdueFlMSm5MSjc3aWZuU3draENnU0ZEcjZDcFZrM2l0Q2c3WnFZV09kTTdnSnpUWXoyN1FmOTRYRnQ2ZFJEempIeDlZSXFUZmR3L3M0VUgxZHUwbnk2Q1V5UW8vckc4MmdKOFRhZ0RPWUFuUVhFaTA3NUlKQjVLOEpsMGgxOXF6OGZ4UDNkeHYySmFGWDNkenRiYUt6NnhBWm9FanlYR296amNLN2hVcmNkSlBZeEsyK1BuNTZSQXpkS2pHT2tPZjlnR0wyMFAxcUhXR1hvY3RRYm9WR3lLRjZoM05pS1MxMzZicHcyQ2haQ0xRNnRDazFPR0ZGdGU2SHNqcWVZZTFYMEF5NGpVZi95VjkxWVhtcEVockd1dlhKTTd4dWYvS2pYMkk2a1RLRyt0czNlYXRvYnRreDJhUy9yVVZWV0IzeWpEK21Za0tjaG96UWcyLzhNeEhGNHMrNkNQZXBxYlQzalNzempySi9WdmxKWWpqZU16TVNYZ1VjbjdZcjMxTDAyMzBOUDhkRDN0Tlg1dW41NldZQWV5bGpta2ZXaXhIV1NYck1YTllUc2V4MlVwajljTXVNYldVZHpQZ3ByVytEbHFVenlQNUU1RmE2RVhVb05LY0Q3MllNcVV5dEhYcTNVMGltcll4bDhhckxqUUNTK2hOTjFjNlFLMng1Nnh6dnBYeHZEZ1NEMTYvNFhxdFNmV05pcVcxaEtSemlZWVZudm9NOFhQU0dYVTdVSlBjVUNPOTlHdzZ6Ym1JY2FSUGc1bGFiTk1iZ2Z0VFY3ZTdpUDM3MkFXeHIyblJvN29qdmJPL3pRc3dUSThMdWtsZjZEM2NrRzhyS0pWQWF1Z1Rtc2dxNm9nTHJicVdhQ3Z4a2p1eitrWkllK0taUURwU1FIMTI2K2NPTlc0MnV4QTd6NVBxK29URGR2cFNYKzROSWNYOUxnRHVtb0dvM1FHZHFSOEFLT3ZsTDFQK3pQdVBkUDcrMEFlN0F1YjEvL0pQVUp6bzBaSlhmM1QyMlRlL3ZtSTh0NCtiOUNIcDkzcTEvVHFBR2x4LzFjOHgraDJJbktvb2g2TVQrRHovRXIyM0dtNm1BZHJCSWR6MDIwa2ZUNDVqVnV6MEYrbVJlb3pEdmV2L00vdEp3dDVVNmYza3YwNmtsaVV3YWRia0w4VGUvcFpuUFV1MmZPL29sVUhsdmJtSHJLRHBTRTBnN2pYcVNKYlU2MGx6bEk3UGNHVm9MRkVmcUcxWm1ETGtyenVFdGlmOG5FTTd2ZnJiNHJwT3ROcmRGTytmMzRwL09rVGVrZVY3ZGV0U2FLbFY4VUllUFdodnR5UU8vaDZxR2RyampZT3ZUUGJoL2hBLzhCU3NjNVN1dmM1T2s3THNJanYwZGhMNzBmMXQ1TCtnZmY5bGtOKys3MXhnYkRkNnErVW5EMnlaeHphbjFqNTRwRStBWlEzSnZ6OVpmdDMwZFlkY2FOVnhXaVU2NkZlM3hoQ3MyTEl2YnQySytRYms5OS92L3J6K3Q5WHJ1cVlWL2RYK3R3SVBtNVUwdzNuQytlRDdmMXYvTy9nUTZRNjZPcjZ5bEJEOWVyK3FqdXNoQTJudVZMRkZQZ1lLK1dxSk40YUFsYlcwVkp6ZXd0MVkyMjZEbHAycTZOMXd3bDl6WG0rYXovMldUeHhUZXdnbmVOWjNlbWpnU0E2cWxRanlkZ1RQMVRrZ1FVQW1NQzA2eVNSWVR1NGpwVldkeEJwM0RwUTVIYW9jT0tpNjRBQmFCc1NDaFJCak1pN00zTnNqVmJkYVh2VG5UNDh4WTBUdjlyMXV4RVV1WFJZVGU0dFRLZUo4TGlHVkZtbzB1Y25NRVRnblhWWGQzaFcvK0pOdHUrSngwcm5ScisxNlZzUU5ISkYydFNHR0VaRERpM3daa3JKT0d3UC8wN3ZXV2t0TVJwSnE3dDJLMzArVnRDdzBxdFV4V0FrdDNQWDhiTTYxMThDb1dZTEI4QXBsWUtyMGpuR1RBZXZ5WG9rclZlcThMaW03OStNc0hJc1BhYUhUdUJYaWxTcnZ6NGlxY2RDczdSd2xCT291MHBPK20yWmhnallzSkFISVBDN2RyMmVOalBLN2VWRXF4b0xBSUg4RXRBRzJ5Q3NucmFONHBFMHlDaE1ZcUJBazBnUkt6c1JNUmJGS0I5Y09xekVqT1M2ZndqY3RteXpvbWV4M2tuR3NhRnd3OWRTNVM3WkN6eEhXbXhweFlwRkRIcUxEekRlMjdnZ0xnWkJpUTJpUWtIY3BJM00zZDVFNTZ5bElhMW5aRzN4YjFCd045VTRZNkhLUGpZRzZUNURBNXdsblJzRXRYVUNxZ0lKdUNOcFJRR1RYa2xDYzVHd0lJNk5TSkdBYVUwTXFRYU9NWVdyK1NZNHo2a2hXcGhjWE8vSFFPK0s4L211TFZnVm8xWGZmTFUvTHhVT1ZicE9jS3RITlYrTCtLbkdzYUdCK1VScnRoeHgvQUlBNVYwUkc3ZWJMamRBaGlNRzNXcmZWeUxXMHAyK2g0WEhxRHBnZGVkMWlmZTJLNUcxMEZ5UzdOOTEyRm03bXZJaGZUOWpMMWJnNkRuZm9ZR3lSY2FQOEh4Y0NCeS9JMTd2SEIyUWdDbnMwWEFnOWwvQkNLUHpUcHRBRXRxQWEzQWRna0tGU3VvckxUQ0xDOWRVcWVaUUlHdHNKRG02dzRjeEVKTG1ERllhaHhheFlSUUh3NkhBejJGSjgrbTQ0U0k0TUl1ZE1zOWNjMEVBbUR1bzNSSlhDZ24yRjk0N2xHN3gvYUVpcmIrTTlpbWVqeXdKZmtvMVI5dDRFN1UxcU9pdDNsMDM0bDFWZms3bER3Y09EbFp6VU1VY1lqcXFZV1hCTmdBSXJiZFVvS25IYXFsenlPMUt6V2pFV2I0aGlGT2poZmtIYituQ0xBUjZBMkE5SXRzMDZYa0tTb1hjQzFYTWt3dVNmZzRiS2ZVdE9YZUtBNlMrMFFWeHVxczBIZUxEN0F0K0ptUFFyTGFhYkswZytRSXI4RU1vNU1US1NSWnNDWm10K2xMbmlwT3JET0V6RGJyV0Nwb3psakFlWVE5cWxkZnFJRktrWm9qWHE3eFRKSldEQXhuTzk0c0I4b0dGODFRa2Z6cFZiQ1RoZTUraGdGVTlVT0JZT3RDUGpTbFFSSnVyRXgycURZM2pLNWhPUnZKRE9sK2hPVk5hbWFRRTZSWWJkZ2xmUGpidkV3Tm9VN3cvcjV3NDFaMGpRTEs3OC8rU2ZUWkRZeFRBOURsdVZKL25IMEtmZ0hFNVVMaUNqanNLMnUrOUJzZkJRSGEvdlErSllTU3hoZFdjUVFEQVdPVDdrNkpOQ3RnQVRUVjFwMlpwRndLZU53UitwVXI5WjkwUkhWV2VuT2dnSGl4MUFVMWZXeDJrT09nMnMyOFZSYXBaK0d6b3lUWGVTWXY0eVhQSG5BRllyeC9KWWtCbHdxVHQ5aXVHMUVGZHUzMEJNUEtTNElDN1JoMlJxWEtIVTRaWUpvUUxyRzkyb1NuT2VxWnY4c2JVTnBDeFhoMFF1NkVzYjNwTW44bnkzanl2cGNCakZOeURPS3lDbkoyaENmeDBKSzNoK241ajJQQVVmRDRrZG1XMDlqWFhMME5iR1RDd2ZZNnozWE9nSm5iVWF4WklvYi9VSE1WWHFtS2s3T0hEQkZqc2RxTEsvWTBobmMrSDQzRXVsRmhBZ1ZzNkwwUmZmajB4MlFSdDlLcUlkRVRzcGx6U0dRVmF5VGFKTTZUYVRLTkpUdkRjTkRpV3VGUXhXZzl4UUlNQzVsK0d0MEJ5NXFtTkVWSlFwT1JidW8yNHFRWGxCdzBDWkpUaDQvK2gvQUNGSThsQXJ5MHgwSnJIZ0w2TG1uK3dsc0tKejRhMERtTFpHUmZkNlhqTVJuMFR5MDlTL0x2UDRYeTgrT2pFTmR3ZjNCUnF5SUNtdWtIcDc4em9vRjhWZVZEVnFwMzVYbDZZanIvdlcwc0dJcEp6MjhZODgxbGEreU81MzNrOUhOd3ZkelpLT2xCM2k4MGhxUlJzOUs0c0xsU3V0alM0MjFCeEVOS0V3ZWFyVFlLemhjRkNvUmtaajd4VFhpZkdlemo0cHRpWm9CZTFLMEdYbE9zcjZpK0xFeVlXcXZSNUNlOXBzRXRsZXFTWlE2N2duUVloYWZPUjd1VHRRVkZEMkEvaVVLQy85RjZqVmN6N0tBQXphNmxjNG11SlFiY21vdGpwWlFGOEZVR01WSktzQUxidUFRY3pIaWVWeXdDRzhocmJtdWZTS0QzZmc2K2pZNDBXVDNSMEh3WkYyRTJXb2Y2Q3lIQmVRME9xelRXSHIybzJHL3ZWN21qQ2JaR3V3T25DN1Z0NGdmVDZtRzM2WEkrMHFvVjF5NlNBdytBc2Y4Uk5LTkJOUFFCQUFpd2JNMzVQNnVOZEhVaHl3ZmJrVkcyUVBZVENlSG1RYTNwMERPUyt0UDNIclZtOU9rRDZyTjhaTkR1bkp2UitpZWZ4WEVHUHIyNE95SlVXZ1EwUUFGMDUxQmVlQk9STEFDMVJFQkVBR0FhZHJFWjhkY0xuQllCZzAwSzZHQ2p1dGRWWm1udDF5SitkWEFQbjYvYmt4amJrbTJoVEczNnFWbnZzVi92elVoWDRqZkhGWDJsVjhJZEU3VlovT2VMQ1RWK2EzSFVqSHVqbXExdGY2dTd6a1FhZ0JIQ1pBS3owSTBVYWdLOXhsSUNBeE1CK3QvOTVNdWpvK3k3RVUwakJBVnQwem9xU1llRGVxRzRyMG5xcE9VYldsNzJsVjFEd09QRDk4WUVtSk9CYU1aRDR2bUtiZ3VTVzQ3cm1KZGE5bUpmWGlhNHFQZWZYcndWSlhyUllNdmM3TzNJelB1N011dXJWZ1dXMFJQenVUK05uTHhjTWREelhEcjI1N1U0K3FzaWNoOXN4d0haVWY4WnlVNUVIbmlKRDhucEE1RjNOSlVWZUFKcjdva2hZNytlbmVzUURENFVrSUk1ZGFnN0M4NFVtWEpyMFRCUG1PNnptZEpZYUYyNjZFNS9FMjZnKzNSMW00M1h4dDVIM1pQaHNHTStEMnFONGpyWW1pRG41cnNqV1NwOENpTzl0VytqVTJnMkx4TytxZFd2RXZRYlVyeC9RR0puZmJsaDNJMGtjWXprd2N0WklrOE1OQUUrRFAvbVJienNRdTdDN3JiNnZDZUppeEltemI4T09nOCs5TXV6d1Q2VEFiWjJiZzhOSFgrMEhObGRJSUZEd3A0MDNNYXQ5Qk0xNjVVSHRLeVIwZFJaNGJjZTUrNGsvZlI5NGtWNFZRMDFxUnVZTGlWblNCaUJSa21TTVpTN1hDUlNwTWpHcndhUVR2eitxelZWSUZtYjVialg4MUc0TUFnb0d0S0E2RUQvZTRzMEZqUlZZamV6VkpGazMydVNRSmhsRDNHREVOZGtFYkRscG1tZGhtVlpSY2szQ0twT1J0RWE2UytPcXI3WGxTN1dPZEtlSjZVakdOa1V1ZmlPSXQzcXJmUWV4cVViZE5vY1BYaFpBNlduNDRPRTFrVG5RMHl4RDRDTVppcGV3Zk5WOUtQVDg4a0NCOGpzUWczbkNlb2VZMFBGU1IxRGNNOFA3a2l0Z3hkODM5U1o5S1FzZ1dJL1g4SzdkeXREUGl6ZkI2MllJYURxUzFueVdSZ2pZNHNDaU1ZZTc3UmlBSWJIaFNPNWcrc2cxQjlTU2RXa25UVjdhd3BvVWY3cmhwMWpHWi9ZN1MvK1RzVndCVUJkTUUxMjd6by9sOEZPYk5BODZ2dStQbVlZQU5QRlpqK3B6UlJKWDVIeERzVm5RRmpwczNMZ1ZZa0t0RGhweC9HTEVRY1BzaVVFS0RpZWpJWUJ6UTVOVjBOc0pLRm91SWE4N3JGdVlueHMwcHY3cUlGZHREVFl2UW5NS3NabHo2YUxhOFJYT3F1Z3NINHlrL2h6MmUvandqL2FYaDZjdC8vUmQrMHVlMTJneE1KMWQvNlJ6NEQvMWpkYnNEdXNIcWp6d1Ixd3plT3VaSmpHQ2RKNWJEUlVucjdOTy9UbXE0K3UwWVJqc2hhL1o5VTltOURDTDU5WjFjclpjaVQxdU9ncldBWVRjSHNOZXhzM1p1L2JEVW5kRVMybWh1eXlvUzRZMlhhelRhNXhPQ2gvaTZ4TGFRSTdEenJ6MzcvY3ppVHNKdE5sNmRrK1EyYXBITk1kalRPTlRZNUx3SzM2aWliOThleFlYVG5aNGN1NGZDL2IxY2ZXamVIVjhqcmQ0TXZFaHQxaWVKR2tYOEdWS3cvU2V0QWozNFJpdnhyeXBCbk9teFk4clhWalh5TjlwRWZDckt5N0E5a29UamVPRW9nTnpWV2poNEFDYWNuYjN5K282akRrYklBWHJNVnNnRHJITUptZVQwSnhjSllXTUp2M3Z0MkhuVVpHTWlCUzgvTlgyc25oZENndUhzVTNMc1N1TnEwRjhNMmw4VEhKbWFyRXRNblI0KzhmdmI5SkVhek53K09oRjRJdjVNNUcxWkI2SVgyRTVwc2doK2U5THhSNG1UWDh3cnppMDE3My9zTDJHWW1OU1dQaVlyQlh3Y3dMS2JGbWFRR0xCcXNDejJ3bXpCVDR5anhSM3JRTmlsOEw0R1ZEQy9sS1RBYVFiS1Exc0I3VW5Tc3pEOSsvbFVKRU1uL2p4eEEzdy9JZWlQVnh0MjNhc05yVEFCcUM2RkdtcTN1UWRSUjVNVlVIY3lGV1N5R3hDTWI0WUdGL1lmN1FkU3FPdE5ldzUxcW1selNPcmlaVWk0QkFzbHhmOTRjTy8zdlMrQnRibis5YUlzNENIRkw2SDZuZTlsNUt5UGsxMGZhdCtGMEtPVkd2Z2tYMXZCb29OUlFGeFUvcmtlMmdSc1lObFlVSE95WUdtN005Si9nWWRJeHhKYUdFSVRWOGp6U1lBRUowV0RNSDZkTzM2VjBYV0owYWM2K2FDUHAvSjhTRnlKWi9qczYzSFEvRkI1UVdBL3ZxdkdzZjNEYW52RmZGK2ZOYW92V1pyVmF5UHppWlBBbHFNcWgyRStUL2RZOXFVdnpNbXhVc2RWblA3WTBQZ0t5TnByZlUyOVZBZXpnZ0EwVU1wdnVCcmpySjhLMDlvTzQvUWZGcDNueUVwWDVIRUdhdzE1TXZWUUsvVkJCU3FNcmJuODd4aDVQQ3M1anhqZmR3K3RvOWlwdEFRbW9ZSWF3dnpiMVhncTBsVGVia1RhZFgyb3YwWTUxM21kVGV5YjZsdWQvajh3eHBqbXU3b2xRNVNNUjkrMk12SGt6MVJIZDdXV2I0Nnd2d0g2eGRmYm9sTXIzYVE1Z3lRam5pSUR5bHlaeU56ckdVKy9OUnpsK3dSekR1T3pja2lNcVJkSC93ZXZTcGIyRzlodTZocjF6dWFBMDEzTjhyd0lleks5TnR0TnZuMkhQQTd4OGZuTU1KN3Ewa2k1Z2UxdURuU2dYMTYwVGdXalJ4K1pyNHF4SVlwbExXWVR4SmJDT3lsNG5NMTB4M2tHRTErcWxVN2tTTDFpUSthNVVseFFqUFk5QVRXZUJyT0p0L3NoM1hKczNXMnpJMTlZN1RCSi9WYjVNOFIrYVk2UHg1U08xVEFja3VwbE9HUHoxSXRMcGphOGgzeVVReFNxbklpMHNHWGtUYVpKMkNWdDVOQnErTXI3dUJMdkdiNDdKTzhzN2lwODNNTTJrSGl6VkhhTUZMRnZFRnFMa2FTZ1hTM3Q1K0hpaG5iV2U2REhYU0VmK2ErQmR1ODJDWlRodm5mNVNybW5RTmZrOFF4eVIydVRiRWNsamtDM0pEc2ZTdk1QZmROdnJXcExQa2NOMXZ0eWtsODNCNkx3Ym92SmJTeTZrNExkZlFmNWhzanZyQXQza3Z5aTVlYXNNWjdqMmxuYS85Qmo0SThaODNwKzFyQ1h6dWJZelQxeW9sSlhDZnhKVUZUcy9WU2lVaWVHNkVKdXM0Wm1zank1NVIvSC9DRkFLOFNPM3BsdmN6SEVoTGJPQnpKRXk5REc3N205aXNqcVRaVmhyUEpFOFRpdzdVaGlTem1BWXBjcjZpdEVIVGFiOE1PdFJNNlBOMUx0dmZ3NitoSi9aZUhiWjBtbFR0eGc0dTgzK25wR0RCeXV0K0pyclhSQkw2YU50c1dJMmk4Q0VCOS9MSXRLTWlJNmdsZlAyUWZ2VDRpT0x2RlBQcW9MZzN4cTVHMEhxZTUySW5lOHluMjllT3oyUi9lTHRvdXEvVmVpQzYwRStzQmNNYmIxUjRkK3RCN0NzZWt2dTUxVHlqbkR6VzRacVE1YUtGVWMvY1gxd0ZsMTBOaUxkMmQzYlVGa2hkdVlGdkpmbUE3cElDV05GYko1S21EbmRPSW02UStacHF1a0hOM3dqbkdZeWYrckF6NER3TGdwTGk1TjRBS0kzd3RBbnZ2RVQwZVBMdU82S295NUJPVGI2NWdPMmhWZEliOVZKK2dzUXFCajdCZGcvVXFoVU1ibzlXaDV5ZERFNDY0TWFSMWhjUXFnUDR4YjZaeUhOdFJyNlgyQy9MdjM3eFhGQnlqdFRWUGtyZFMybzRwOEYzRUlCVExkcXVQMG9hNmloUEw0UXh2b0xvV2dKN0VlM2JBWmdGUVIxWW4valgvQUYrZGpGeXNTK1diUTVBWUN1YXRjSjRnbnFkS2ZTUnpkTndtN3lsU016QUVxMllTSFd5cDJjMS90R2UxNVRNRllwRWtzVEorak9mQll4NDZNNlJYZXp3a2dLMW44ZUVMK0taMWdkOFlnaEVwY205NXR1K0xORmkzRlFuOHdnQ29CVEVDK2VFb3Z6YWtXeHI3Z3RpclArSmVrN2duTkVxc0RseDhEdmJHdVlaWmVkeTNvQWphcnN2UHI2dWRwbGdqYUtyWG1hb0NBckFTeFVHQlZnRG9Bem12RkFUZ2dEeG9FT0N3K2pmTWs1UldQalo4UElhWnhDNEI2T0dwTWNQOGhmQUc0SE5vcW9nOEJTZXJqL0g0Y2hWMHZZMGhORU85eVcrSXJCdHNDQzhZVFo3c2gwMS8rckQ2UWJLY25GZEs3eVJIdHRSK0hZOXZrUHhVdUNmT2lSczM2cDRCSUNqb1Rua2RzREhQSlRTNHRveHRrSjVkV251RitJWFEzQmp3SFFRMFYzSEZvQzNRYzBweURaYWFBTURoRlZWb3hzQWRVSXVudE1SQUFSbXdYaHJWM2lJWFE0MzNMQUdVcTVlazM2TnhrNWpPRHNWUHl2S3kyRitiMGhYMUpSNklnYS9MeGtuUDFndDJBUGxHbC9UWk9ydnJkNFFuSmJJdnlXTXBvRnNTajgzb0ZOT1JMRzZVNFMzNCtURU54VUFtcEVraThhZTFXMG5kTTE0M2lMVm5ZcXJKR3VoVmNUcmlhSk9OYXB2bVJvVStBTk0wU3RQT3hYbFVIS3VMejcvTURiRDlBZmVCVDF5dVl6NUd3R3Npc0QxK0xtOUs5dktYNWtza0xpU0lsZXc1SUxXajZ4bXQvN1FTWUNTb1R4aXdHdWhONjBDckdwdHVFZjJtL0cwZi9SN1hwWnFRbTdKUm9TWVRQWTVJYnZ6c0JIcEs4blIyYUtlYUczdXNDRTNJMjFjYVZGY3E1MmZBK21aRmxmcVcxcm9NLzlFZGNhVlYrNzRoOEpGSmJKUXk5REVyV3B0aSs0UVBjL0tDMUdtRHJwS0E1UTV2SjYrT3VCb1J1d1JpUllwY1grb2M1R2ZWU08wRzFxMVRXUlR6ekhoOTllZ2g3RXFZVnZyelEvYXRJUStXb2t5QW9PSThnU04rcWkxK3diTUdnSlhCWHUrM2ViZ21hd2o4MktEdnl2aXBsb1k4d0djQVlUdjRsZmh5WmtTblhsUDVOL2c4SkxYdmtVR0Fpc0ZmcFRZcmZrSE94L3ZKcWtZSEdvRVkwTlFFMzk5TDFqMytycll3OEVuTTdqbmw0MSs4YlZtV2ZEUHdqR1B4d3J3TmhaK2QwY2JtNElPaTU1NVZCRlJwdC9wZTNKZ241Z1Z4clkrUjRoK2t2cXRXYk12c2x5c3hmZEI0MEZDUkZWK1IzMkpmcmFEQnNNN3hpeVNucDBvYm96ZDVWZ2Q5WEJ5VEJsUDlzZTZJbkNxSjFVTjZpdnBENGtWWUo2UzE4UlQ0aSs3Rlh0MkFBTm8xZlFOaTRjUmVpYi9uNi9aemJyd0htSiswVDlkVjRBekMyczEyWXY5NUdxSHlVRnlSdklYWC9Ub1cyT2dkWkRnSUdYRnRITVN2YnAvMjVLUWFhbUJwbmpvM1Brd0R6MDNUVWsxd25YVXFxandJbEdFYkh5UE1zdTVTVjJtYnVNWmQwVmNheWZVd2NRV1FYbEsySVRSZFBXcmZ0WnVCRForREt2UTVDbitTUXQvWVgrMkh6ZGNoZVU2UkJqNDI4elRoMVk1VGVnbk9kaWRTSkNWUzVMN1hubnFUOXJTM1N1Y0NtSGo0L2s5dEI4S3NlRXhiYy9ocTkwWHgydllLMzdPRTV6RDdpRG84SGJPaVNDeWtPWU5MYytwTnpOaDE2RUJvQVkrcEphVGNDbXh5Tk9DNzhUR3pFZ2dKL0E2SGJBMjhCOVVqekRMd3NUWGtudDNGYTlKQ3E3M1B1azBXU29QeHMyNysyZkV3ZFZtWnVaQlpoNUFBK2E3TUVXN24wK3hkU0QySE5RSGNRWGRtNTdITHQrYUQxeUhxUUlwMjBYemdXeVEwZzJ2MjRCTkFNTWo5cFNGM3BvcGN5YzBYNzJuOFR0aWY3SGZTOVpLck1ieUpWWkJtRnF1NThiZk40UDI2SXpwRDZabnVjOGFjY0N2NWIzZlFZc1N0V1VVUTY1cXcycUtwNVB0RFExcFhWTHczSlBWN2E0eG1vRkVzVVBMTnQvOXEyMXZmNklnT1ZnbFVmQ2ErcEd3aFptTXkvbThyUGdQNG1PTWpET2VEcG1KbnlsUWRzcmE5N0RwbTl4Q3IySTNzSHVmT2EzMVVIZmlHZzFWVzBxTXJPU2Z2dmRlT0VhblM0Rm1yOXVoZVQvQjhWM2dNRTgvdHkwUFFiblNxZUt4K0E1OFh1TTdteHlCaHZHZU9YeWdPY3VuOE1yMmI4UjRGTnNEWUVQNnpVYkhhMG1qanNVTlZBbjZ5R2cveCtPRFdpMGcvZTd6V29USE9yNm1sT3dhRTFQQTVOeVBnTVIzSzErcmtURVA0Z0s2N0dCNU1ZUjdDSEFKRk1wRG1EQVNLeXdqUGtyRm9PcEw3bk5EaFdNelNhMmRKMUlqYWhuNTNoTTJIRVNkKzIvcDlPcExXMDVpL0VpejQydEo0ckxHWXhtVzVndWN4MWJqMVVwOUJmeG1ZQXpXSjdKZ21rN1Vvb2ozN2JiUUhvdGJ0WmZtTG5hT1pJZDIvbEJldWNtVVF3QXRqMmRLZW1SeTQvV0lzTmo1L3ZqdXU3cURacThESDYzS2IwQmJ3RzBKN0JsNm5MODk0VFVCMjlPWGNHS1NjNXBHVzJWUDZVbExvQlVyTDRrS2xlNmx6MWxKM24rRnNRSDhMdkY0dFdIUEFNc2R6VW1SQ1UzTCtYWldSM0hFVmVRRHpsYXBCam84OUUvb0I5WXljUlFnZFpYbmk1aTlGWTlHYmFFelVuS1RYeUUrbHM2OS9ZVHBMVW9MbG1wNmtkN2ZXejVyUVhNU201emlUVWlzM092eGZpVGI3alRmUnBxUkswTmVNekRYQkFrLzBZdnFPTEsxUnZUWDdqbFpucVVsaVJSVkVGc3Z1ZHFQRHFuVHZPcTB3SjcvSHcxaVhwV2VnMnZHVlpuMFp5MGtUOUpISDZDOG9nN0hldnBDcmlrLzZEWUxMMFNkcFJRb2FWUWRMM1o2cy9sSTArVFo5OEJIU3pocjFmTnBaOU9EMXBnUHZhZmhUZGNOMTMvNUw4ZEFkbDVwQzB0ZkdJNDZQZEVnN3lxVVFhRDFwWUR4Um0wWVRSRmVSYXJNQnhZQW02d3J2aVZPSzREZUFVNUZaSTN2dXRXcWQ3aXRaRTkwUlo0YlVSeTlidjQrNFpqQWllNkJoKzB1dkRyNXExY0ZYUTFvSGJjVHllQjRqamcrMGFvZkFjc0czVWR2SHBhNjQySTVwMUQ5bDFvdkkwaStqM0JxbXROT3Y0SE9YbmJNaG9JcEdhZmpWRVJjS3BJV1JsRXlBeXhQNlNJRlNsRitDVnFOZTQ2OU5xenJkQTVralBOdVFha2w2djdScHppRHRtL2c1a01LSkMrV1JZb1FUSFFybXJaS3lrZ1g4QnJhMHlNdTV0ZVZYbEZmVDcrOGdwU1ZPbGRldDM1MitwUWw5OGoxUkp4akovY3FMdzFkZVhESFFHaDJEeUpiK1VoUDRpRUFtQWE4ai9UNkdIUnFXcWlleU1lTTNzYWtzcmVab01kVVRTWWlNRTZFMG81MjNnM3hEV0JQNm1pV3AzN1k1ckpPeW11R3ZZbWUvSmpLKzk5Sk82UE5yNngzb0UzUUlDa2xOZFc0c2owWmM2R3VPVHZjeWxYY2E0VzBCMXEvSkhOYkJDNFFuVUlYTXZiMGF5KzlGOHlSRm0vcVZ0c05kQjIwcnMwcExwMlNXYjd1c1VZSytidmZSRi9TNkdoNjFvU2ZnV2ljdWFlaGJUMkIzYjMrcXpVUHBxVWIxa1VuYjFVR085K3hFbDd6OVZYVEpyQS9QM0liN3dYeG5Scy9iN05IZTZlV1kwVGtMU3lhNWpFL3loZjJIM0dqUHNuNUl1ZEVPNHZMWU1WclppYzFFU2hxU1VObEFFRjNkYWM1bzJDd3R5V05YOXBpR1VyWjhqWk1EK3V6MmZVNzJldXhYMy8zV1hSMDR1M1pwS0tadTVHa3ZGL29pY3Z4QUNlVExyTmtmMEhRd1JSQXJrS29idFV2b0ZMTTlPZ1ZKdDFMa2pvOTV4QUhkSWttOXA3QUlFNlVGL2p0STczaHFQZFQ2dzUvclM4am9GdXRlOUQ3bmlzaHUxdGRzdktaMTBQVm9pWmVQOXhMNEtNdnkrWFZzUmdvblZuSys2c2IyUHFVKzhDei8zYjRPNFdrYjV1S3BjcitpY1VZMGt0aXhMb3NXOERiaDFlczFibXVZcjJSQzJBR0VJcXNEcERkbWt5ZEliMzJsNFVpOGw1QjZSL2V5bHFhMHNMeHRTUDI1SWcrMFRwTWZRM21HeUVNL1ZCM3JzeENPbmhXY2hTTGRwdlBKSk8vYUN2blYwL1NYWmhuZCtIRjFuczRSbHhyak15V3VmckpmbjlEbSs5THNVbS8xenRlSHM3eS90UTBIdXVOdjJMNWVyRU9jVG8rMHgzQVlLWEtmMVZyUHZOeUkwOFlIZXR0bEQ5RHA3bGtxdEJYZDhCUE1henROSVpOdUk1Znh5NzQ4bnNWdlg5S1NNa3R2MVFOVlN2b2NibFFPclhSQm5QMWNmOWhEb3NQMHBvL3ZvaXRyMWZyRitlMk96cExucVJ0RHFzUmxhS0RYSnFWOUxKL3NRMkxQUllPeFhPMUFDZ2R0VllGdHA4TytDQ2ZwRzdrVjQ5MmVXL3ZvM0VaeWZhVzFVSzRFaHZTb0hDUytrVVBuWVo4T1pFZzFtdElwenJaandWdSt4Uy9GdnNYTWVlWW9WQnVlRzBEdm5MbCtiaDNiMUZBV241TTdyYnp0TW1nVTJ1dlpFaUlLbXpiWVFHcWVLeTdPbXRmTVg0N2MzZ1NQMHhhYTdnanpXdmRVbnRHK21JNzJDOG0xcURmODc1SnIrYkxOVkw3bGZrZDhSRktoV1NnN1Q4ci94SDNsckRXOTdSRDdhWnkwc21GajZOYU4zT2p3QittMnJJN0daZHNnZFhaMHRVTm43dGsrZXVZMmlqeW9ZQnRPNXRZQXNYY2VMekI4UTdDV2hneXBwT0IzZ3h5a2JaNTEwRzd0SGJSYnMveXM1UDdSMHEyMHhDMzMzQlRidWJSazFWM1QzcnE5VUkraHQ3SE5LZ1l6bWVWaDNXUU9lZ0ZHaHRNTXFPK3dsQjBibHp4czZUQ0hlUG5qVVY1ZXBTVUNMRi9WSFZSUjVQNVpjaVl0Z1VwNjN0dFpPN21FZjJpOUwvNE4vVHZsUHRJZHRNMExTOFIxd0I5Snl2aC9HUjFybHVoWVh4dS9ucCtvVE15UjJxS3dyay9EQjArVmFsT1NIaHZyQ2dRU1FlYjZTOTN0WU5rTXNjSHplRVQ0aWJSR0lqN0hZNzZYQzBJbDJHWG9kMStNdkNUOTdvMlZkd0ZXRU90S2EvUnphWGp5VTJnWVluQlZLQzhJNlJnYkk0WmlwR05vYWN4akFYeEpXdG1FOWhWZkU5YmZkSHkvUEtCenIvTm4rMC9MbnhIWXQwektPTjdUc2VHZ3BSYW43VWVIYVY1M3hZRDQyUS95L0VhSjNBRGF2ejJXYTcwRDhhdE9MTThTR0lxY0RwemI1M3lhTjhuMzNTM3Z3UGFQSmpSOXphNFB4ZGQxY3p2ZE81WnZoL1hxMS9QMGFvQ3ZlUDNKTVlQUlgwb1dISVQwRUZjeGRJdmVkaXVINkMyRjBpZ1hUMXIzN2JQNDdaY2RxTE5mUlQvWTZPOUJFNWV4c1U2SksxSTRpQXdjRVBGMUFIelpZS3c0WW1YRVdTZ0QrWFJJVno3Z2k2WlFlNjNTc2NoMVA3b0k3VXhIVXQvN3lYSHUyelRPM2F1bWVSaVRpL251UnFRSC9LWHQ4L0k1bUpSZVJsd1RuOU14bmM4aG10aW9zby9lSmkrei9pNVMraXh6ZzZYQjFRS05nN2drZmY5NTlwSWk4RlhOV1M4SnRHeDlwY2p0U2V3YlA5M1hORGxMSmo3SEVCTnk3OWVSaSsvREE5OG5sbDQrUnpPR0N5VjhRK1JwVzJFRkhkUUJIYlJJU3ZXQjMzVGU0cnZaeVcvYVBsZUtyUGdYc2RPZ1ZMQlBTbDFQOUFGOEhaN0ZsNGN4dktMQjhaSEsvVXExUHM5c3lwdEovakdwamJMeXVnRnAzL0ZGNDJxT0tzWDVRZ09rT0UxV2F3M2k4d0t0aCtuZWV0Qm01aWZFVnZiRGJIWll2WHBRWnR1RzNLK2RZYy9zaGY4OHhITXA1R1pHejN4TFBDVC8vcGpPNUNxbW5UN1NxLzNEWjluTjN2ZW11RWMrTjdFS3VqZlMzZjVZazVxM2g3NmZ3c0tlZWlhalh1TXlaektHUEFVZkMxMDNBbFhTcWZ4Q01ZNUsvejhueGxGR2g4cjY3TGZQelRsNjk3ODBEbndDNStsWXUveGpyRmNIV0M1dHpvMHRwdWNNY3E0aUtERi93NW5mZ1lndW5qL1pSMWRjbkxtdWdTcXh2dEhJNUhzREJFTkkzZzgyem9uNjRmUzgvSVZuc2Q0QjZHSzV5U295NURIWTVqREpZL3RWOHNUWVRNN043ZVhrYXdmcDhpVnlGOEl5TXBYQVR5VHdUZHUwbHNCTnBIdHh0dTFNMzFVdGJUdEh2ZlA4THZYWHg5a2RnUm9TRjZQcTdKZklOL3o2N25UMEM4VzNIY3ZYcTRPbFV1MVltc2l2RGFtNU1BUVVLTVBKcWp1ZHNWMkFwcUswS0t4UnQxR1B0S3BZSWJCc2grbFJydlloZnFxMCt1T1JLMDVWVHF3YzROK2xZNkJtTlNSemtNL001WnIyTHNNTGFidUtKRjd6YytzWnVVeXR3K1k5ZkVDWHlkODZoUWZHN1RNTzBOeldIcHdiVzR6OWxXT3NNNHBsOGxmYmxUTnJacDZITHg2QjdSTFFkRVJhMTFwR0k2RXZwTWR3UGU0dkkyZTVTK1lBNWV0bUJtakVvUkRhbS82QTJ1NGRTR09hYzNJd3o0RkNLSk5XRlhwWk9tRXZRU2NrZHYwTTdhNFZxUm4rUWpiVCs5REVEL1F4cDFCdklxZElOU3pIS3Jvald0cGhQL05TRjhURlcyeWdPRGFzU00yTnh0MzYrTjlGa09nMFgyR2M3RG5MZzcyaE5NL1MrOGdZeEs2Z2M2ang0NlJPc0d6K2ZwczdrNjVkQ2ttR1JsTGZ5N2Fib2ZDU01iVGhMOFA3dnFaMEh2VWJ2MUl0eWxIWm1vRkVmZkJLUUtqdWdVMkZHdWt4aFFmY1lQdmpBSVRxNmtnTklieDdTOTQrZ1YvS3JUeGQvZm5IbjlkWHV1ZU83Y25WL2IrdlZOL0cvekhYNFZ4OW1FK0NxL3QvWHQzY3pNM0FRMHZ6ZDNPdE9qNHlmMmU1VHg4cUh5b2YySHV1eW45bXIyQU1OVlNSQjRNc2ZFTU56YllibXZPbGlxN3VyN2pnNnMvcjdVRlZoTHpWRGZJOFgxUDEyYzNjbk5oQk9JOHlnOTlXYnRsUFYzOWNYOW1PT2pHdjdxKzJMbjBNUFE4Rkh6ZXFlVytZU3hQZG1KK05pdnI1czJscXZQcC9BMHZsYW5mMzJkOTQ5bzdUSzV4dThPeG50VEwrWEdWdnVVL1Zpc1lhZDZiQmYvNzBpUnZmYWJmOG5jNFordDJZdnpXMThhZXI2eXM3Q0JibS9Pcit5Z3BELy83ang4dzBibTlaOXVyNnl2UE51UnA2Yy96MWM5Tkh0cTRHVi9mc245ZFhnVGxmMnJvWjRDdkpFbDM5eG56emJEY01tTkF5R1cxaG8vREdkaGw2blZGRCtEMElWZGVBM3kxMUhnWWZtSUhwSTFVM21hMWxZRloyYURFcVkzbEJ5S2l1d2ZqZVBQenczZFZWWDlWc1pJZTJHZHgvZHhubWhyR05lMFkzNStHTm83cnF4SnpqWHhreS9qM3o3N25wZS9mTTl5dFB0L05mQ1l0Tlp2SDk2cHB4VmNmTWozUE5MTTE1WUh2dVBWUDV3SDZvL0VrR25wdXFZYnRtRU53ei8xNlptdVY1cytDZStlY2ZmMlptZzd5RjRhcWh2VFJ2L01sWjg4bU5WRGdqOGtvZkxTYTJlNk9wYzBkMWIrQ3hjOTViTU55QmwrdkkxbWVXdHdqTW01aG96dnZvbmVFT3ZIeHVHblp3a2ZmbVJ6cndTbVNISmtMT1JWNjZQZGFCMTVycjBKeTdLcm9KVEgxdWhzRTVyOTBlNjhCcmwrb0NoVGVFblY3a2t3c0hMSmpBeXB2UGtLY2EyWVB1bURheUExT2Q2OVk1VThnTWMzQ2Z0Ym1wVzJwNDNnYlRRUXBlZEhWOVpicXFoa3pqNmo2Y0w4enJMVVlibW82UDFKQncyb04zTHVhb21KZmZWVDVoT2VXb3JqMDJnL0RxL3VybTV1YTcreHN6OUJaejNieG5OcXI1TVhuUHg1aTFRNWY5NzY3cTIySTg2U1g3M1ozWnJuSFA5RlhIREh4Vk43KzdqaG1xaGhxcXNFWGtnemVxZVJNUGczOVZYZGNMMWREMlhMS1JER09aeVBrUVdCK3hDTWFUdVBFOVpPdlJQVE16VGYrN2UzQ0NxbThmbk51UXZQbEIxNzJGRys2ZG9PcmI4US93SmZDckc4NFh6cEgzeC9SNmlVbGtEOVBwTXltMVZTVm5rdDJ2L0V3eWx3N09Kdm5YSmFhVERQYTJsZG1leTIvTWkyVXl1dWVHY3c4aGM4Nk1iWVFDeG5hWjBMSURaZ2dzRUxRTXJLSlFvYzRRQnJXWUErbCsyUDlGK09IalgzSkRoMzNIdlc3QWhIdXFmM1NiYjZoV2RuQzdrK2ZwemZCdXpQZCtoS0szcmVudFVmVUtHZlAzSTZ6NWUxbDk3NWpDdDFmak8zdGFSOVMrdzNyZnVXOHZwZndkMXY3T1g0QVNLdUJlSGZEY3R4OVRCQTlvZ3VlKytyZzZlRUFmUFBmbHg1WENZMXJodVRNb3FScm1kTU5pNWZEY21SelVFSXRVeFBOM2ZxK2UrTjM5Zm5XbVd2UU4veFNFcGh1S0hsbzRaZ09wdG5OSU8wcDhGM3NGMWhzMHU4QTNkYmhUMVhVekNIcWVZV0pXT2pCVlE1cmJvZm5WMWMwLzhQWDQrWGpjdWZtdmhSbUU4WjhNRTRUZVhKMlk5d3dyMkVlV0J2OW43TTJkQzYyUFl4cTIrcXN2U3VYb3F1QXRQcUJWekRWVi82QXVRc3ViMnh1aUFjMCtCeDlzNzJORzMwQ0xJRFRuQXcrWkJ5a3BLOG0vdS9NRlNsdzNxbThMYzIvaDQrOU5KaE12NWdmYit5UCswUGpEbVg5bUI2T1hsK1pjdzVlUUhZVFh6RW9OOFpIMThYLytZSDVqUEJkRmVDcE04bVRFNkhoM0dkYzBqWURjZUlaeWU2bVZ5dWk4KzVZb25jYmhOVXJ1dTJiaWY5b3VWc2owUTJ2MngrNEx2MTk5dnlvWVA2SDg3ZEVtWmxnd2lyazAzVENncTFJd0hMbStOWlErTjlYUWpQZHhkMURWY093QTd3RGxVOW1WTDNqSFVrVzJvWWEyTzZFcVhFNjdEN2FlQUFQM252bG5ibCtPVTl2Slpra0RteU02MWFSOWMwNC9DZit0aGlDT1hmTDNaSzY2NFlkM0pyeWI5SVhmWFhVeW1ac1RHSGF3UUNZeEJOTFJoaWFldURlUG1jOE40K0FsNktxYWlWS0d4RENGSlBzeEh0eThDYjJiMUM3RHhrVTRYNWhIcGQzdVN0WnRzTjdzZ0psN3lNU21uYmswNTFIeS9wUmJ2L3NxSmtmdGh4N2tpUmxlTTdsRGM4MFlKakpEODQvejM1Kzg5R01RcXVGaSs5MTd6Nmp2QjBVc1BObnd1Ym0wZzh6NUsveVk1Q3Qrb0R6RDVHUzdrOUppN1NiVkFERDlEY3d4a2VoME1RNjhIOTlXUUdXSFpXaXcwS2FZYjFEU0t2YXQ0QVhkY1hoZHdQbndHOVBHNUlDUTdVNFkxV1ZpTloxdVdNQTBCbCtDNit6bkJHRFlKeHc3OXJBRUg1Z0hOeUlIRmhnZVJNOENjb3p0Z0RIL3RiQ1hLakxka0FrOS9GN0tmMjd3U082SGQ5M2cxQTF5MmYzTWZjS2JOakxycW5zUFo5MkZGektyMWx6OFpHUUdmOE5LNXJ5TWwvQXovb2hsekFucGQxelIzSHQreHVKaXJtZVpLZ3F0TjY3dVVidUV0bkVyNS96T2l2Si9mNzlLeE56M3EvdC9mci9TUFc5dTJHNXVzYS8rdVA1K2xkTW95YjI1Y1hNMzBSdVFxUWJ4SlpDSTVPZUpHWDYvdXY1K2hSVlArQWZvbnQrdi92anpsMW5KNDM3N3l5NWorcjRmdFk1bnFoaEhWM0kvTFJZczRCdk1aOThMd3NuY0ROUzVidG5MUXFNR2Z2cU5lV0I4cExyTTNQUzllUmd3S2pNM1E5VjJUWVBCVXc5Q2IwNmx0dVVoQTE5M3pSVkRaL0UvQVV6K0E5M243RHpqQ2Z3TGZkQmRmNEpuZVozWERnbHJDdjY0enBtVmZ4YU1sWHFKUCtpZXN6Tk9mUEdFRWNIeis0SDh2K2NINGR3MGthb0ZIMngzYTNTNDVacDRpbWtrbGhpU2hlODRZNlBpeVY5bmZPS0pPazRua1BrNzQ3Yk0vSXBOclpVYTRVRXNOVnpZaGZwMnpxRGRaMGtjUFNEbnlzU2pKK1EwSG5NUnErZklhdjN4SnQvc0pSYmo1Q1U0L09IeFZkVXc5dGhraFRSQ1V1TU9tSnNudk5YSEpxRzVPdWhzMlRFTTMvWStUZFZuQ3o5VWc5bFp0dlFlSHhrTm9SUjZ0UXBHS1pCOEJZTVNpZmFPWXhZNXdGVGZMbG9mc3V2djk5cllyUHlEK1kwSlBVYTNUSDFHQkU1b21hblJhUWZNZk9HNm9Ec2ZPYVJ2OUV1Uzl3ZVd0OExXTGxEcC93UU11UWlHN2R6VXZibkJxSXZRYzlUUTF1blNCRVVrdkhlejlwQVJjVk02cWgvUFkyNnFCb1BVK2NSa2xpcGFtQUhqalJsVG5TUGJuRE9KUCtXYVpETjRESkhUeU5OVlJDUHhlMG45VFpQYXYzKys2Zm5JaEZsYkpyTUl6SG53UDRSWndkdzA1T216NEpvWmUzT0duTVNnbkZQcG5EbDV0cUZmTS9uWnJlelE4aFloZFI0dWtIbU5KeHd4NnR4a2ZBOGgwN2lBeDd6TTdJQXAzUUI5VVhVZFR5K3drVW1FT0Y2MWxXWHJGdVBQUFEyWlRzQ3N6TG5KQkdac2ZSVnl5NzNuMURIRHVhMGZvSC9mTS9aUi95SXdNZDA1cHVPUkNHR0JDbGxxWWZBN1BpSnZRdWlFN2tDU2l1T2FhN3d4YzlPRTdjQzBzbEZOTWdzR2VaT2dUUGpod0pzUEJFTW8zY0lmek5oMmpRQVNpTEFHUEtmK2VUeWxtWTBwQkdhV0xrWXBMNmhoK3NpTEhNeEZzQnBIa3ZsMkpjYWU1ZFFTK3N1UE92VzBQU01jVTFHd1htck9iMHpYOENHNzV6MVVscGhyM3lUdjI5SmdESE9zTGxDNFg0RXg3RUQzbHVZOE9zQzI0eTlBdHI1WHdzd1dtamwzemJCWXVTdWwxaDNJQkx6WVFoMklNNk5zcUVYMS9RL3BKK0VYNlo3amU2N3BodmZFd2ZvYkUwRElodEVpY3REZ2VYeTJWZDlIRVJEN0FEeXhIdU5nbVpFRytmQVNHSjRlZkp5YlkzT091ZEhIVEt6cWcyTXc1dHBIcXUwR2pLbGk5cFJjL1BDRE5ORjlzdUtVbDV3VzJqaHA1TEh0cXNqZVlCTTBQL3BlM254aGpmbVNtdmw3ck5NUlZYeDNyeStwL0wvSEIxMGt6RTQ5QlNweHNBYlhUSktXbGFvVDEvaTAwY3lWSldTdVFHNEQzRXo4REc4MjlVK1hZeGQ3MVFuUzdlMHZjYzF3NWMxbnRqdlpMMHZvUFpDd1k1c1hOSWwvVVMvUXhkU25pK1NTbkcyNmxUU1U5MHp0dEVGK1lRcytNYVVQbWZIdkd1a3FtL2wwb2p1cmxPL2xZRkpQbkpaZkpybm52NDFzOW1VK25VQTNGd2s5bFVuR09DMlc5OWF3YVhGdXh1NjdmMngreGc5ZjVCSUg5bjFXK0x4NC81bExmSUhRWDVsRlBoNEJ2T3phbmsrMVB5UW1WR2JwZmpoZFhvQWUzekZ5VkdMSmZ0QkN2ZC95WE5CcmRXeTVkcDFYTjFsL1RLRVg2M0tyV09RNmU4T2k1dXUzTDFyK2V1bDEvaEcwbWI3cnJMVjhkOTI1ZkhwWUp2djQwc3RYSW1rczgvYi94SVM4RXhNYTM1OCtmM0tDWThsaSt6ZEptS1RzS2FDbEJIdGQyVHZqUVVaU1VuaEFMbHRoNk1kbEIvajZQZk81RXY4ZHF2T0pHWDZEWDhsOWh3dkd2SGtJUlpEd2NXOWVBRHJNZitZYW5GVE9mOFpaZWNzSzVFWXRXb2RNcVgyNkZMZTMxYUsxU081OXcwRlFmVC9JY0k4dmlTZjBUUWZpYUVoblc2V0tseTRPSHQ0ekxLeGtPRmREY3hMUmNjTElOKytaZ1VtOEJjeHZ6UEM1YTRkbW5Hd1A1WEdlYXpLcnVSMlNlTnpXVmhRVjlwUWcwSGp4NGxHeUM0TC9oN1pMaFVxTXlUREpSOE1mT2U3WDM3MGJ6Mkx1VUUrSU1GZDE4NXM1dHoxamFPcWVhd1QzVERVNUh3UmRoUkowMTNabndUMHpWbEdBVjB5TkNSMDJqdEc5QlRJWUw3VE0rY29PVE1aYm12TzViWmpNMDJ2OWNkQi9mSGtjL3Uvd2NTQzJHNC8vKyszcjRDV2RycjZZMjJIVThOelFYSWVaVDU4djNJZWc3N2tEend2dkdTaUJTcTZOQXlwQTdtcTFLc2Y4eG5pT0hUS2V5M3oxVFhkbzJlTXd2VGN3ZGQxei9HOXpiMndqTS9PQ2hBd1dibWc3NXBkWVFTWFgwc0IyNXBINE1HVVdFLzhQWU12dW1aK0JXcGFkaGpxZkJMbnZ3eE1HdmZobWE4TDR3czFOY3VKKy8vLysvMjlmdi94di82SDNPUHoyMEhqOFA3djNFbWkwMzR1QjBYWnY5eGNhc3ZVYmIyNVBiUGYzWWdpZTNhZndXZERVd1B6OTQxS2RmMFMyaGhmdlkxeDAvY0hRZGgraENSczNxbUhNZjcvbkszeGw5eDdpbHJ1eEtVN2Q3MXhRTUE3MXB1Qnh6T0RBRGJGcjRQZmR1cE9pMjdmVWpld3ROTVBueGh1UEM1WmlydHJ1RGFaTGJ4SCt6bFoybnY5ZUhsbnYrMVhSdzBldy92SVBtZTV5aDdMSVVjZ1JUdjRXaG1Sak5lZWVjNzk5aFdIR3RvbU1XQ1VzdlBoTkRhMzdoRWwrY0ZPRXBmVEdyS2pibmxwVzlNZi9TNDcxTjZvTGZLNFVQMHdKNjhqejJ3UVhoT284WEdCbW81bjN3Q1ZqbW1ZY2UwSUtheGxkZFpsUW5abE1qWEZzZDdGREhIamVnaG51TEl3UDYvR1J1RFUzTzFjemFrenU5engzNS9KWHg2cU5GblB6eFpxYmdlVWg0NTVoOHl1QzdLWHBta0ZBUHVrOUowcUpQWm5wWGZaeUFqanpobm5nWjZOTFRTTVBONUN1a21QdjBDRkQwNSt3U0szMHRoandEbEJCUW1IKzRwNnBWWng5WTkzZDVvZmFMMEZCSm1BVzhXMXVMMjFrVHN6SFFGY1JFQ0VWNU50elVvMnZMb3F3eUczYXlBeWlJRFNkYmVFTGs5eUduTXorejVoNy9qM3p6NGR1OTQvc0pSS0s3MEhjZnMrSnplSnI1TDRkUDBUWVFWWTBGQThTT3Y2aDV6T1h5WXlLQkh6UlJQd2lPSXl0RDRGRWcvNWV6SkNERXpVZFA0eSsyUE43NXQ5L3Z0M2pkTHIrZlg1ZVZhSHZhSjhtZnA0aW5aM3NSYlhwdkJPd2xFcWRmK1J2ZFhtdnVyeTlVUDhaT25QUnJJbHlCakh3azlSblhkVXQ4OGF3NTBTMWhUK0xPTmlidGJyL1NBV3RuSTYxWDBmenNTNVE0bkgyUnlnMFJaUDVLU3JOR3lieUpxV0dyVlh2THFiVnNOem52NjVhQThmOW1FNnpseWRjVHF2Wm1VZWljdVNIRHV5TjJjV2JUNkhFTHFlNEhNZ1hPRjF4S1pYWGNvTHlrb242djQveWtwM1ZSWldYYlQvRUx0NGF3ZUV6OVZtd2NENVNXTko3NXZ0VjVmT1lyWXh2VllPOVU4MnErbG10Y2hyTEcrTXFkMmZ3bk1tcm4rNXF0YnNLcTZxZnVWdVcwelZOcjQ1dngvcXR6aHE4eGhteEZDcWxNRzFQODIrRjZiOUVZVXJSallMZjkvdk1rS2thNXZ3R3p0aUoybFdNWWhlRCtQNyswUXgxOEI3U0h6NW1BWHYvMXMvKzFzLytDL1F6NFcvbDdKZFR6dUxuL2gyL0hMalNkZTcyTGRaMW5hd1JXWlUvZnhGRmIvZWxDWDU2NXFnVDlQV3Q5eDVDWDM5ekNQNTBCZko0S1A0RTdUR2JsdkkrNm1OdXVoZlZIN2VpVktXVXVaM0kxdC9hM0I1dEx0Visvb3I2M0lFSTV4a0szZC9xMkMraWp1M05JTm9YRWMza0ZQMnR6bDFRbmVQK1Z1Zis5cldkNG1zN3FDc2RRQXJQNkZCaWdoQXVrY1BmeUNLRWw5R3IzdHFGSUl1TXZXUlY1RnRxTWlzbFVjK0tNa3pwbU8vU2pjRHlncEM4cGlDWHlUWk1ON1RET01lUVpFeVJESU45S1ZPT1oyUmFqRUR2TTlybjR1cWV2YjVLNW45MWZ4Vi93TldmL3k4QUFQLy9FWnpibWFuYURBQT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T10:07:23Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798884445"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: RW2ZDWCO2YDOVZQXRVCTZ72N6YP5GOTLATNVQTHI2ILDZVAABUHQ
    zaentrum.io/values-checksum: 654b7ff7a8179ce73d0d524c3214a5c5
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "442"
  uid: 8ff7ccdc-f1b5-48f2-ac77-ff99b9ec4582
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T10:07:23Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "478"
  uid: f8cfcf2b-ef88-4f73-ba8a-f737a94061f9
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 511db506dcea3bc1eee172055c6bc2be96e555612ff46dd84108232ede4e3a52
  creationTimestamp: "2027-01-02T10:07:43Z"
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
    uid: 7c7bbeb4-ae1d-4787-9673-a62cc089b2a4
  resourceVersion: "889"
  uid: aa5ae232-0c93-49f6-bccc-f683d869658d
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 267c7175e9cbeb7990321979b81a253dd95b0ae88052ed4321dc09262f6b1e8e
  creationTimestamp: "2027-01-02T10:07:49Z"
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
    uid: fecdcce8-d17e-4bb5-8ecf-42199f96e087
  resourceVersion: "1052"
  uid: 2b596e17-ecc5-41eb-bfdc-d4cf6272d9b7
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 429f230f-dbaa-401f-8136-038539246a94
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 52ESNRT6G77DEJCAUQ3GABCJF6
  creationTimestamp: "2027-01-02T10:07:42Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "884"
  uid: 3ea5e65f-8052-485d-90ce-930f73a1f545
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T10:07:42Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "885"
  uid: f945b40d-e951-48be-8520-5b806ffcbfd1
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2027-01-02T10:07:47Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-lp3ksrjnln
  namespace: zaentrum
  resourceVersion: "1028"
  uid: 06115394-c5f9-4ea5-a2cf-747e8a64ddcf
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
    zaentrum.io/applied: b337c2323f85c404cbdaa9bb7d16a016f53b30bd2956e008fbf9de6d725b718e
    zaentrum.io/owner: 7c7bbeb4-ae1d-4787-9673-a62cc089b2a4/example-data
  creationTimestamp: "2027-01-02T10:07:43Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "903"
  uid: 51956ab0-94bb-473f-90b8-b7eafaec67e6
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-51956ab0-94bb-473f-90b8-b7eafaec67e6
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
    zaentrum.io/applied: 411cbe864a59a34582238b9d0ba4fd9ec3c0dd9a49b574422748d0cddfd6a327
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2027-01-02T10:07:47Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1029"
  uid: f83332ff-2295-4954-b4cf-6d111666c020
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-f83332ff-2295-4954-b4cf-6d111666c020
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
  creationTimestamp: "2027-01-02T10:07:49Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-09fc064e5af1d82c-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: fecdcce8-d17e-4bb5-8ecf-42199f96e087
  resourceVersion: "1060"
  uid: cc1c43e5-e78e-4853-a56a-5d1ad6c3c2c6
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 01960814b2a68feb4f77d6ae8cf1ded9877ce68332a030279bc5602edb79aaa7
  creationTimestamp: "2027-01-02T10:08:09Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102100808-0961ce
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
  resourceVersion: "1331"
  uid: 8791d6ca-1293-444a-ba59-605c64c030ab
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
    zaentrum.io/applied: 28ab25d9de86eac22e0327fd0341bfefdd8bb9e32e68fa31297b9f8d0d8c6fa9
  creationTimestamp: "2027-01-02T10:08:09Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102100808-0961ce
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 14b524bd-c2b3-46f5-a5ef-e3f6b8bf4429
  resourceVersion: "1336"
  uid: 395cc4f5-402d-43d1-b8a1-14c423613961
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
  creationTimestamp: "2027-01-02T10:07:46Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "974"
  uid: 57655d51-373d-4417-aaad-0488b5e22b8e
