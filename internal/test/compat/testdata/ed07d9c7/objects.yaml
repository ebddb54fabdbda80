---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1347"
  uid: 0309f7b4-24a3-4e22-99fd-0920192180f9
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:13Z"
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
  lastTransitionTime: "2026-12-31T03:50:13Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "483"
  uid: 9685df63-34df-493d-9b2f-a45ae129d395
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:06Z"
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
  lastTransitionTime: "2026-12-31T03:50:06Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1346"
  uid: 1837c7f4-4513-410b-bc2e-d94bfaea5b2c
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:17Z"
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
  lastTransitionTime: "2026-12-31T03:50:17Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: external-secrets
  resourceVersion: "873"
  uid: e3308c9a-dd38-4c64-b990-e8c8bde57b57
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:23Z"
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
  lastTransitionTime: "2026-12-31T03:50:23Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "741"
  uid: 15370ae2-b9bc-4f01-9ead-581a3fee9288
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:17Z"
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
  lastTransitionTime: "2026-12-31T03:50:17Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1376"
  uid: ba833751-dc87-4ebf-9111-196f976c5fd5
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:51:10Z"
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
  lastTransitionTime: "2026-12-31T03:51:10Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: redis-operator
  resourceVersion: "717"
  uid: 615c5f76-be62-424d-b351-8a7774a43a34
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:16Z"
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
  lastTransitionTime: "2026-12-31T03:50:16Z"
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
  creationTimestamp: "2026-12-31T03:50:05Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "870"
  uid: 43ad896f-4aa6-4f8a-9e7a-cf274952a7ca
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:22Z"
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
  lastTransitionTime: "2026-12-31T03:50:22Z"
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
  creationTimestamp: "2026-12-31T03:50:17Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "874"
  uid: ead1c9b7-1ac1-4370-983f-35c39be0a5a4
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
status:
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:23Z"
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
  creationTimestamp: "2026-12-31T03:50:10Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "550"
  uid: 02a4b941-cfa8-4d11-8445-76d91fe3cea0
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:10Z"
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
  creationTimestamp: "2026-12-31T03:50:09Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "545"
  uid: 50e67111-aceb-4786-b6d3-6221ce816c0d
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:10Z"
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
  creationTimestamp: "2026-12-31T03:50:10Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "1401"
  uid: eb3d23d2-73b9-4142-929d-36797e174fed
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
      uid: aeea5a71-dbdf-4749-af3a-419a14bab900
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T03:50:13Z"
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
    lastTransitionTime: "2026-12-31T03:50:17Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:17Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: aeea5a71-dbdf-4749-af3a-419a14bab900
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
  creationTimestamp: "2026-12-31T03:50:10Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "628"
  uid: 34f2cfda-e87a-4b6e-aa2f-f6fc2ed6f81c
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
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:14Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:14Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:14Z"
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
  creationTimestamp: "2026-12-31T03:51:10Z"
  generation: 2
  name: archived-20261231035110-017819
  namespace: zaentrum
  resourceVersion: "1389"
  uid: 71db5196-466b-46f2-bad9-1f457c314a9c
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
  - name: archived-20261231035110-017819-20261231035110
    phase: Pending
    startedAt: "2026-12-31T03:51:10Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T03:51:08Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1398"
  uid: 1289da5b-96cd-4aba-802c-f1c3a99040b4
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
      uid: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
    ref: Cluster/archived
  backup:
    archive: archived-20261231035110-017819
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
    lastTransitionTime: "2026-12-31T03:51:08Z"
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
    lastTransitionTime: "2026-12-31T03:51:08Z"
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
    lastTransitionTime: "2026-12-31T03:51:10Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T03:51:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:51:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:51:10Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:51:10Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2026-12-31T03:51:10Z"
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
    databaseUID: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
    mode: managed
    objectUID: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T03:50:09Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "1399"
  uid: 275fc0b0-051b-4f22-9241-3cfc37f9fdcb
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
      uid: 624bc214-ceb9-4ee8-a966-44e5c6ac0b0b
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
    lastTransitionTime: "2026-12-31T03:50:13Z"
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
    lastTransitionTime: "2026-12-31T03:50:17Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:17Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:19Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:19Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:19Z"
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
    databaseUID: 624bc214-ceb9-4ee8-a966-44e5c6ac0b0b
    mode: managed
    objectUID: 624bc214-ceb9-4ee8-a966-44e5c6ac0b0b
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
  creationTimestamp: "2026-12-31T03:50:09Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "1400"
  uid: f9027973-a982-417e-9b0e-863a25b879d2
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
      uid: 6c27fc56-5676-48d9-b91f-cf7074ab2678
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
    lastTransitionTime: "2026-12-31T03:50:13Z"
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
    lastTransitionTime: "2026-12-31T03:50:16Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:16Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T03:50:10Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 6c27fc56-5676-48d9-b91f-cf7074ab2678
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
    templates.zaentrum.io/checkpoint: '{"uid":"71477ce6-40dc-460c-ba71-96c9b082d0a3","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2026-12-31T03:50:33Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1005"
  uid: 71477ce6-40dc-460c-ba71-96c9b082d0a3
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-31T03:50:33Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"cdf9bb81-8944-4551-880b-0c4d8494624b","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-31T03:50:14Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "713"
  uid: cdf9bb81-8944-4551-880b-0c4d8494624b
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
  - lastTransitionTime: "2026-12-31T03:50:15Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"ad74ffca-1199-4a81-a7fb-6ba8046164cd","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: 81cf165e2b7926df761ef61d10b607a6ce7158477bf1d7da2037c1d13c90e748
  creationTimestamp: "2026-12-31T03:50:15Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: cdf9bb81-8944-4551-880b-0c4d8494624b
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "699"
  uid: ad74ffca-1199-4a81-a7fb-6ba8046164cd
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
  - lastTransitionTime: "2026-12-31T03:50:15Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"4e195fb9-0d85-47c2-8698-168d8954260f","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-31T03:50:18Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "904"
  uid: 4e195fb9-0d85-47c2-8698-168d8954260f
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
  - lastTransitionTime: "2026-12-31T03:50:24Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"dfe3b13f-2379-45cd-a59b-99082fbbd87a","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 022aa356d3adfd0ea2ecd99540552002e1c07cacd6a37e85f7beae0f23532985
  creationTimestamp: "2026-12-31T03:50:24Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 4e195fb9-0d85-47c2-8698-168d8954260f
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "900"
  uid: dfe3b13f-2379-45cd-a59b-99082fbbd87a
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
  - lastTransitionTime: "2026-12-31T03:50:25Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"0dfb4619-cb15-4c41-898d-f5d5cdb70355"}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 77cfd02c0281c8209c141f82c99b73c964daf3b4529600c5e646b395424fecd1
  creationTimestamp: "2026-12-31T03:50:24Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 4e195fb9-0d85-47c2-8698-168d8954260f
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "895"
  uid: 0dfb4619-cb15-4c41-898d-f5d5cdb70355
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
  - lastTransitionTime: "2026-12-31T03:50:24Z"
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
  creationTimestamp: "2026-12-31T03:50:33Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1000"
  uid: 2cf90cb8-627c-4f81-a3c6-177367637227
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
  creationTimestamp: "2026-12-31T03:50:14Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "638"
  uid: f6cc9450-a692-49a1-89aa-a32d636db8a3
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
  creationTimestamp: "2026-12-31T03:50:14Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "670"
  uid: c9297df7-df43-4ff9-a09a-3f6b8120d4ff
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
  creationTimestamp: "2026-12-31T03:50:18Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "774"
  uid: 6ca08d52-caa5-42e5-bee0-ed0d47342c95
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
  creationTimestamp: "2026-12-31T03:50:18Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "889"
  uid: 2324a20c-1319-4726-88b7-1cbee69e3855
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:33555/charts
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
  creationTimestamp: "2026-12-31T03:50:18Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "891"
  uid: c1d1d808-939a-4faf-b099-6711598575fb
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:33555/charts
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
  creationTimestamp: "2026-12-31T03:50:09Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "515"
  uid: ee66ea38-c0e1-4da8-ad97-bd1fa0f03d24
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
  creationTimestamp: "2026-12-31T03:50:09Z"
  generation: 1
  name: acme
  resourceVersion: "516"
  uid: b093d4a7-a137-42ce-a55e-8f87a002faca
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
  creationTimestamp: "2026-12-31T03:51:14Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1405"
  uid: af09606c-3b4b-4f5f-b27d-ffc839826645
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:33555/charts/example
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
        ref: oci://127.0.0.1:33555/charts/example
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
    - id: pods-rolled
      index: 0
      list: effects
      object:
        kind: Deployment
        name: example
      text: 'rolls its pods: containers[primary].args, containers[primary].image'
    - id: pods-rolled
      index: 1
      list: effects
      object:
        kind: Deployment
        name: example-worker
      text: 'rolls its pods: containers[worker].envFrom, containers[worker].image'
    - id: job-rerun
      index: 2
      list: effects
      object:
        kind: Job
        name: example-migrate
      text: 'runs again: its pod template changes (containers[migrate].image)'
    effects:
    - 'Deployment/example rolls its pods: containers[primary].args, containers[primary].image'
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
  - createdAt: "2026-12-31T03:50:26Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-31T03:50:26Z"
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
    zaentrum.io/request: G50CQPE3gaX2SMG7mLFb-ia_kgAnUHQuOt2HD1-ECLE.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-e395cd65f914202ae5f61dc8117231fe-537d1cd0b354929f-01
  creationTimestamp: "2026-12-31T03:50:25Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "992"
  uid: f04ac742-40eb-4580-9f11-67754438edc8
spec:
  chart:
    ref: oci://127.0.0.1:33555/charts/example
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
  - lastTransitionTime: "2026-12-31T03:50:27Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T03:50:31Z"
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
      ref: oci://127.0.0.1:33555/charts/example
      version: 1.2.0
    chartName: example
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-31T03:50:29Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 27cb3458e244285c
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-31T03:50:32Z"
    name: example-migrate
    run: a8d07462a90809faede0cc047e14ddda
    startTime: "2026-12-31T03:50:29Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:33555/charts/example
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
        ref: oci://127.0.0.1:33555/charts/example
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
    ref: oci://127.0.0.1:33555/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-31T03:50:26Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-31T03:50:26Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"5b5f549e-a201-454e-bcd2-7d736f74f331","current":10,"generation":8,"revision":3,"deadline":"2026-12-31T03:56:04Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2026-12-31T03:50:53Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-eed96eea30ff264f774cca59a3e62479-10e99ca0998a6b31-01
  creationTimestamp: "2026-12-31T03:50:38Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1335"
  uid: 5b5f549e-a201-454e-bcd2-7d736f74f331
spec:
  chart:
    ref: oci://127.0.0.1:33555/charts/notes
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
  - lastTransitionTime: "2026-12-31T03:50:38Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-31T03:51:06Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:33555/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2026-12-31T03:51:04Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:33555/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2026-12-31T03:50:56Z"
    renderVersion: 2
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:33555/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2026-12-31T03:50:46Z"
    ready: true
    renderVersion: 2
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:33555/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2026-12-31T03:50:42Z"
    ready: true
    renderVersion: 2
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:33555/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-31T03:50:39Z"
    ready: true
    renderVersion: 2
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-699aaf8bda6536ef-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:33555/charts/notes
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
        ref: oci://127.0.0.1:33555/charts/notes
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
    ref: oci://127.0.0.1:33555/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T03:49:53Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "380"
  uid: 67743555-fcf4-4770-a710-db91d544b758
spec:
  hostname: 127.0.0.1:45411
  identity:
    issuer: http://127.0.0.1:38547
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 930e63f3a87853e678de64b6e1c009d8238001867efaaadd4b914b138f1c68a5
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 1289da5b-96cd-4aba-802c-f1c3a99040b4
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:51:10Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1380"
  uid: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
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
      barmanObjectName: archived-20261231035110-017819
      serverName: archived-20261231035110-017819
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
    zaentrum.io/applied: 7efcf3e094edb1af6f2a251ebcc98c67e5f03e6af087f0b910866e15a0189b5f
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 275fc0b0-051b-4f22-9241-3cfc37f9fdcb
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:50:17Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "761"
  uid: 624bc214-ceb9-4ee8-a966-44e5c6ac0b0b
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
    zaentrum.io/applied: 8285d92ca11e5b1ba2c7248abde070438914cedeb082218d9462ade7fe9dd8c9
  creationTimestamp: "2026-12-31T03:50:15Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: ad74ffca-1199-4a81-a7fb-6ba8046164cd
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "695"
  uid: 0bc5228b-daa1-478b-8c9c-ade075e11cb0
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
    zaentrum.io/owner-uid: 1289da5b-96cd-4aba-802c-f1c3a99040b4
    zaentrum.io/provenance: owned
    zaentrum.io/revision: O2HKPFZHYODPU4R6OBED4WGJRV
  creationTimestamp: "2026-12-31T03:51:10Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1384"
  uid: 2476858e-bd68-49ed-a40a-ca50eca79222
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: f9027973-a982-417e-9b0e-863a25b879d2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: G46NTUEJYOTMWZKVGXW5M653TY
  creationTimestamp: "2026-12-31T03:50:17Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "742"
  uid: e76c560c-c34a-45b9-aaa1-f09fcc29b40b
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: f9027973-a982-417e-9b0e-863a25b879d2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: BKTCFKBNESXEY7VB7UY7GXPDQ6
  creationTimestamp: "2026-12-31T03:50:16Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "736"
  uid: 0516218e-adfa-4329-9ed5-13af1a58a9b6
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 34f2cfda-e87a-4b6e-aa2f-f6fc2ed6f81c
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 2Y57UJC6YLQEVNCQBQLD7MZI3O
  creationTimestamp: "2026-12-31T03:50:10Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "551"
  uid: 719858ed-c3bd-4245-a199-34339e93799a
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 34f2cfda-e87a-4b6e-aa2f-f6fc2ed6f81c
    zaentrum.io/provenance: owned
    zaentrum.io/revision: T44IGL4TLO4U44LAEEJ52FFHA5
  creationTimestamp: "2026-12-31T03:50:13Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "613"
  uid: 66e161bd-9233-4cc5-a9f2-d49bda1be3ae
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 275fc0b0-051b-4f22-9241-3cfc37f9fdcb
    zaentrum.io/provenance: owned
    zaentrum.io/revision: EW7EH3UQNTW22YFADK4O7N6BLZ
  creationTimestamp: "2026-12-31T03:50:18Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "780"
  uid: 2fbc0fcd-4912-4b97-a357-e59d8252d7df
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:50:19Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "786"
  uid: 6412fbb8-c724-4425-a074-6e16ad63a4f6
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4V2JYUGlPQkwrS3k3ZFY4ajRKU1RCVi9zQmU0SVJJV1F3QThZK3JyWmtXZGdheTdMWGtna214WCsva2ttWVpHZjJxdmFGTDdiazdxZjdlYnBSNndWd1ZCQmdneDNsU2I4Z2xGRkJVSTB6MEFPVTcwcGd2NEFkcllYOE5TRVZLMXVTQUJ1WXVublROOHkrWlh6VkxYdWcyNFp4WmQwTnJidnJvVzVGb0FjWStwTU9DV0ZFZHFiZFF1Q2FWcEtXSE5nQWNpRVJZeG91aTBvWmdSNFFFc2xHQUJ0Y1FweDZBR2VvbGlyZGdraVVJSW5VK3l1NWo3ejJwQlpuYlAzS3VOSi9pTGlVaUNkOXlyVmRXV3Z2WFArdDFRMFhHaTlsUm5rS2VnQlZkSDNCMnBzcUMxYmlITmk4WWF3SEpDa3FoaVFSd1A3UEpaWEw1cWZuc3M1WmlaS3JGaFZNSmRIbERJZ2xKSFR2Zm9QamVSbHVwaXh5SFVxV2pvNjhWWnFZd3hhWmgzMFlMRkpzK1ZsY0xDUUtCc2NuNm1ReGRhcklPekE0U2ZhNGtDSTJ4em4wcGd4NXJJbGNKNFBqT2NNOHFrSnpKYUEzeU9KZ25VTnZmSVFlYStERUw2T2wwMGJCV0VDdmk2dlA2T2kzV1R1U3U0MytjTTdKYjhMQVlQQnpPWVFUbitGaWtHR2Vwek0yWmJHM3pyQzVhcjRXWXhrdFJ5V2VUS3VZK3dWMEljT3R6bkFMZjJiWExNd3N3M3p4dXM3VEIyKytqN21mS1U3UUhYeEczcmhOM01GVEY5Y2RMS1Bnd01MTm5NMXlsZitxZ2hOajZISjVPMXVPOHZpTU9ZVHVJQWlEZ3hGdEhwdUlyMFY4NXZvbEtkWXRMbGdlTFowNzZQa3NLc1pHUEZtazArNzdLcDF0aktGYmpKL1JPbUtZejZ2WXZMNkJrL0RnRnJLS2k4WE5PLzBlNG1DdGg0R2ZKZDc5alV0SGFSZjdhNWtTUzF6d2xHN1ljbGg0TEIrZzZ4eTczQzEvajcrVktUSEh6OWdkMUVrd1ZUcXl4RnNmWndYYnowelduT3M2WjAvVXVTWHRxRmtWYXhFRjQyTzBmTlZoWWd4M2l6S0ZFMmVQdVg5OFNzc1V1cU4wdG5TZVkydXF2L210aTdGSWd2Vnh4dWQ2R0F6eVpYRGRZRy9ZSnE2ai9PVnNxVCtFRzZkYUsxMU10bysvbFdtNGNaNXhPelFmRjFXTmdrSCsvN0NRMmZYVmNMZW9aTFR4czhnYjYrSFhqbXZYSjYrK3IzWHA3STdZVzMvcjhwMU1HZllPVldpT2p6L0d1SHo3SEZ2ckpuRS8xdXV4dzFJWXF1Nk9oVForK2I3bXljYkp3NDNQVnBiZnFtZGs1VjB0VkEyU3lUUkx2RFVucjdWS3ZPRUROb2NOZEsvZmJHNUpxNmRSTU1pNzNxS2pGSnRLLzdrZVc3Q3JOWFFkR1c3OGIraitrSVhGV3VEalAxVlBuOFViUjZpYzMycjYrejVUZTlEN2grTzZvL1I3bjU1amhPYXdTYnh4RmF2ZWVMY1AzWkdFRS9sVzMyUGlqWnZJTmFxWVBxY29NTExJWE4xQWQ5cEdRVkpoeTIvSmNsQS9UUjRiRk56dHNUYzJzTG02ZVd5dkQ0L3VkT2ltdi93Q1R2L3RnVDFpalRvalg5UzV6aFBJMVd0T2VYSStpaVhaTld4SkpPaUJxbFFuL08ydHJwOU9QU0J3UmdyMGR0anVLRk1nYXFHR1FjbDNORlZBcUpHWmVwSURGWkx5OUJFSlNlb0gwaTRKcm9uOHllVHJkeTZuSGlCOFQrdVNGNFIzYytYeEhzN2dyL2Z6TmJCQlZaZEpnN3Q1Y2VxQlhjT1lPdDZmOXFTdWFmSUg0N1JTbzBKSXdqSHBFdUlvWm1ya3lib2hQU0RvVWZrWkhsV0lWWm1NT0M4bFVpRTZiWTZJY0ZrM3hSVXRQeVZraHhvbTFRUTBYNjJYQkRjMWxhMWJja2tPWGI2Q1lEVXp2OVNsMGtidHlMWlNNZnlHUzFxUXoyY1UwR241b3p0aXJIeitVdE05WlNRbDl3SWpoczREY29lWUlKMVR2YWRuTWg4clV5Qk9kMFFvY2Z2OS9wYi9TMXVXVFkySi9YNmFmdnFEU2JqbDM4ZXFyZTJOTFZlOVlHdkxjN1F0ZjV2djlwWnJtcExkMW42djlwYUxpdURPUUJCR3NDeHJXM3RCVlhXVk56R3BPWkZFS0NHcHVsdHcvQk9Fay9KVnJFU0hvbW45Ym1Wcml1T1cvMTFhcUtyRXAzZmN2cmY1bitWWGs0cFJqSVN0R1Ivb25yTXVrTVRaRE1XRWliOGl3QnVYTjdUM21ha2YrOHZJbW5aaG9INjQ1QkpSVG1weDJWS1N2NXpwaTljTFdVK2pCVXFKclcxQlRWSXFaTjFlNVhkZHVBbzFndGpXbGFGdndXbkwzOS95akY1Mzl4SVZVcjE2K1NPQjAvOENBQUQvLzdDbGVjYjhDZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:50:11Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798689011"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "564"
  uid: f6d87c4e-a6e5-458c-bd57-e3d50573684a
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUMzZmF5Skk0L2xXMGJPN1paSzd0OEFpWjRQK1pzd2VJRWNLWXhCQkxRa04yUnk5TE1xMUhrQVNJVFA2Zi9YZjZKWFZMQXVPWnVUdTdlL1ptRWlSMVYxZlh1NnVxdnpjQzNiY2IxNDJEYmwvcUd5YzByY1pGd3dzZXc4YjE5OGFqdDRtVC83YnNDSVNaYlRXdUcrMW0rLzFscTMzWmFYMXBkcTY3emV0Vys2cjNvZE44MzJtMzMydU5pd2JRWC9pQlpRTTdRYStpZjhUbXhvc1NMd3dhMXcwcGlCTWRBTUVNL1FpKzFMaG94SW1lcEhIanVwRlBjZEVJd3NTR1A2MkNXU2pFWWJveGJXRmpSMkhzSmVFbUU3eFkwQUVJZDdZbEdKbGcyWTk2Q3BJcllXRW5RclFKbjJ3enVjSWZ6ZUUzRjBLNEVUQWVyZzY2SFNTYjFML3l3cmY0bFVzMHJoQUdnaTRrZHFBSHlkVXErQklLcG11YmF5RnhiVHBrZkwwS0JPR2cyMEppK3hIUUUxdkFvQXNGbm9YTFFLQlRySUxHajR1RzZlcWJCT0xkdHhQZDBoTWQvcDNzVDc0M1czc1RZL3cwcnpwWHpRcldQZ1cyME44NG9URDhLUFNqNkRNR1NJanNEUUg1UWdDZTd5VzJKU1FoZ2huLy9CK3hBS2VLSTkyMDQ4WkZRNDg4T1o5cTI0YndnZEJjTjY2REZJQ0xCbDFYM0xqK05RY3kvL0h0N05PWG04VlZzazhnZkdnbERic1RKOUp3M3RTVXJtc0U4NFAwTWV4SklraVg3WDFMRXg4Y3lSOWxXcnYzcEEyN3hUdGVQNVhHTzBjTEpsdmpJVG9ZN1hmT285cThSV09Kd0pkRWVTOE51OHBTMmJjMDlTNDEyek5YODdXdEljNGp3emRUUSttdHRVWGYrOUx1RGd5L3U3WEVVVk5YZXFua0RYcVA5OUdEa1EyZVRGOTJMZkhCV1M0R1pONzd3TXdHTzlQdmZkT1VXZk9URXpxU21MU1d2dnhraVR0bnFYUlRvek5IMzlpZDJOSFVHMmN5bmdQREg2WFdHTUxRYTVuK0RFakRTYnBVV3NEc0ROeGxXejVJM3VDRE5KNEQwKys2WnJCMkpML3JHb3A4TU1YUms3YVFuTnZ4SU5PVmJwUEYwVFNZZ0dJOEtaVzhmcWlKSU9QZThVYzdYZGFBR2N3aW8vMHV1bDBNZW8rTHdhZjdoOVpJR2ljL3MvZ3BZQWRiQXd3eVRkRWlld2pmNzBINFBVT1UxNS9WZVdZcER3VEhjcW9ORWE1K3RyT21veXRMeC9CN1RRN240OGxXaDdnWmRnOUdSODZXYlhtaHFZT3RtYUh2UGhuWmdQeis0SmkrdkRNNnM4Z1NlNW05R0VSbU5uQU5jYisxMnZKYUVpZGRTWndEelIrMWpQRjlLbzFtd0JvVyt6QU5abHRMblR4cDhnU1lZdTh3SFE2MnBqZjQyYzc2cWV5UFlrdVJJUzVTQ045U25VZEd1M3R2K3JLdnF3NmttUzNGNDFURjMwdGlMNVhFRzhjU1pZaVg1dFRCYTlTVTdsb2F0M3BETU45SzRpelVsTmxHR3M5RGJWSEFZaDdDVzJrNGVMOVVIdUQzaVNudUVUMllFTGRqK1VEd3Z0Q1VQVmlxTXpCZHc3MStnSEE0VStVZG9wc3BtQUJEbEYyei9aQis4VWVKcHM1MlMyVUcwTnpPTDc4MGZselVNTlovdXphSTdFMThsVVNneEZzSWR5Q0Y5TDVVSjRIUm5xMm4vbXhyQlBQTWFPOWpUWjE4S3VqeHdZUHpZRGcwMXhqTHdNeTZUMGE3MnpUOVhteUljamJsNkhQd2dkbWJrN0FqbnFBNHBEZ1ZaVjlYdXBBblhOTzN0c3YyZldwMlFMck1wSUtmeHhQWDhDMGdpZnZJN053N2t0OENsamhhTDlXNU8vVzF5UEJIc2E1R3dBenVQR2s0T1ppaS9EU0Zja0dVRDBvV1dWTS82bGlqK1Zadnk2bkpqanZzSTdwZFFwaUdMakFYL1RXejVvT3RkSittZm11TFpGQXdhNW8rZUxLR1VpUU4zZFRvM0R1M291dWFXVCtWaHZjRm5RV3pydUhmcGJwaXBVWm5BdVkrQUlZNFA5d3UxdHk4MG5EZ0x4VVFTME4zWi9vZ3RjUWxuQU45aTJYVDRHQ05KOUd5Y3c5NVkyOHBJTlBVTzJlaTNqbTY4czdCT09wR1dydTdOWDFaMUJVNTFzWncvZThpaE44ZytYbTY2RHRsUGtYNEg3Ymd2OUg2UHBYNWhJY0J2bGVlNHoyaTRmRjh1d2htVzhQclA3djJBcDRCTVB4N2hBY0MzL2JXR3p4b3lpalR4RjdIOEFhSXpuU2xDK1dIczFTMHBxWkt6bEo1NTFoS056S0NXWE9wN0dOSjdHV1NPRXFsRzZnWFBqajN6WHZISEU5YWh2OFFTK1BabHZEazRuNDkraWlKUFEvSm9QR2RZNmp5d1JvT0RwWTZhZXVxQmlSeHNyVkVKNVdHNGJiUUhUVzhFa3k4cFRLYmFlcmMxY1JSYzdtUW5LbmE2ZzBaT3NTNkFQSHllOExqbWRIdU5TdjhnR1J3QytIY29QKytEeDM0elhReDZPanFQSlNHWFVZL0lOa0FaUXI3RzltRFVjdm96SUUwZkVmZjRlV1UxM2M0dVI3Y3ZZZS9TY05CcUNuN1pCck13bW1uMENOVGRiQTFSUEJrZndrZHZTMERzeDg2a0ZZTG1ZSDBNSkoxVXg5c3B4MjAzNG5SR1NEZGFSNUM1d0h2UTAvelI3SFpmb2pub2h4cjZoeDhWaUJmemNBSk9oaEk0aVF5ZktTZkhjM3ZaV1FmZWRrekhMandXMTJGZEFWNS9NR3gxTDVqaVI4Y1MzU0JCT2NYNWNQVUd3eU56anlVeEZHR3hoakxCd3QrcjFvUjVHZEw2Y2FhT2p1VWNhMnJkNDdabHB0VHIvOXQyc25wZGczMW9lRnp0a2hnUXIwK1pPWEpmS05EM0NQN1JVN004YnhiMmN2aG9LbXBrM1NwVHJyU2NQS1J3dlhnOTJLbzZ5V0ExdVFSSG5WTkVTaWFPamxBL0g3eUJ0blNIejFOL1ZITEV0MnQ2WVAzV0orOVMvV0RlOEI3c3R3UC9TUXkvSHRDaHdTbWNhdDNEK2xhQkttMmc3SmdFQm4rTExhVU9TOTcvWW03YkJaMGplMHNpQWNrVHhlYXNrUTB0RlFIMGJ3ejJWcHEvNzAwaHZ4eGx5NVZ1YW1MdlV4WEkweHZYbmZ6YVF6bHdRZEltd2dPSW0vV2Voc1F1ZlJuK0NZNldNcUUwYnY5UkJMSjJrY3pZQVphdEd6TGcyVjd0cldVYnBQUVB0b1BETWRnYnltOXByYm9wNmJmMjFxc1BkVHVwUmFpcnowd3ZlNUJnekpEbVlGN1pmWmtkT1RVb3JBUCs0N0I2RGt5YmkxdXVUSFh2STJIOUZYbkh0SUhnUW1ObjB3WHpWdUlhOW1YTTdNTnRzWlQ2S0E5eXJxdXBjNURvek9KYkIvYnJsTS9mbWRtM2NqSWV1MjcrK2dJdnYvSTN0ZndiQlk2TXVJM3FpOEhMY09mQTlNYkZQYm5rTWl6TVlRVDJnRHpjS25lRXo0bE50dGlFQm5xSU5haC9oZ09YRE1iM0Q0MGU1L080RC9HRnlqMEcyTnZPNStlbW82aHlKbldmbkJ1b1Z4WEJ4K056cURMMnFqVXhqT3pOWHdINlZ1SjJwT1FILzFaeSt6TXR3YjZld3NZeWdUYkdmaGRSdGNPSXMwYklCdWlHTE9iMjdlU1AzUE44YXlGZUp2Vno1emZ3OEdMWWVGdGVHamZQQzNWd2NGUzltRHF6K0tsT212cXFnTjViR3M5alR5b28rNDhDQ3ZpQS9qK0EvRmQ0Tjh6VFdYV0Z1UzQ4a28reWQxU21RQmpLTEZ3UTMvTU5Udnp5QjRpR3FNK2tYZkxyYmxrYS9ENFFiS2I5WWtNUlU2V2tMYXpmZ2ozOXp4L0NkcFNVQlpRRzJyQytEejVIbkYyVTgyZTlGaSt4WFloR2pPbmMyeDc1bmJPNlRVaWUvYkROMm1FL1lHbE9vSDhqZXdYbzcxME5CL0VtbnEzWmVBSWpNNDhNY1Vkc1dlZ0Qrb2kzUWR0VXNRam80S1dEVjhHMm5DUVFyL1VhSGZiVkNlY3dTZDB2U3pkTVd2cHYvKzhxSmNIeFR1U000VStxcWhsUnJ0MWE3WjdhZDIrM2lLZm0vVlJLYTMxdldVSDZybGVBdmNPMmMwdDZtUDJ2V1Y3dERNN2Nxd3R1aytHT0RwWUluaUhkRmttY2ZUQXljR2NCdnByRmEvaG9La2NiWlg1bU9NL3poY3AxZ0h0dm1QOG04c0JRaWM3SGZwL0xQOE9Kd1d1ai9JVEkwUEdPOGNTZXprK2EyREthYkhlNS9PQ09ORUQwNzdLZEIvOEN3TXF3M251NE9LeDZvVnA0ZkFYREFJVnhUM2pJRk1sWUhUa3BpR0N0cVpRWTQ1czNIRFFNU0F4REFjYlRaRjN4QWhFZ2c0YkNybmpDWldGQzJHQlFzbWdTcEJuaUdlRU1qT2VlcGNUeG1UMEFTa1BhQWh5YXg5T3RzWjZEZzJUcGlZUFdpWjBTcjFCMHd4a1VMK0IyTEJkdG1mQTdOd2hJM1dwZEx1UzJQUFJ1dFFaNE5ZRUJWVzcxekxFZXdmT3dRWWhwUEVFV0oxSlpJa1BHRi9ZWVNxQ0lOeTYrMnZUbDVIUkF2R0xGS0VJRHRhd256NzRjcXdwbzRPMjZMSk92M05iVHgrYzhjMDU5RjQvdlYyd0FSYm94TXJRS0ViN2NOL3VwWm9QZ2xLdzRHVEFpSEUwWWtQc2RlNnB3VFFheEV1bEN5ckJrRUtKUXNVR0RUNmdEZnM5U1J6dFRPVDQ4bmhnblB0Y3lCbTFZMkxHdzA0ZXA0RGZJenBWSVQzTzRUanZsNG9NWVd3WkMySjRLYVBZRkYyWE1jQWVOS1cxTThSUlUzc0FxZG1adTRZL0F5ZWR4OXl4cXcwVVBlTU1sci9oY0krQ0kyZytaaDBQdnV5ajM2Z3greVZFZ1NoVGxiZVEzbXFOY1dTNGc0UFIzcnVXS0l0UUVWdnFCRUFuRU9KRFEwN3R3RFVSZnVkUTRCSG5FeHJwWkszaWJHdjRXcVR0OE56U2NOQkd0UEFGR2ZQMHQ4Um96MEZOb09KcHFXaSswZDZ2ZGFVYjBFQU54ay8rcmNzR2R4L0dFK2pjdnlzYi8yY0VDZGt4cTRMOUk0OHZ6c0JoNk91TE9QSTBaVmNlcjZEZEcwNFdrSDJWVXgwRmtxR2pMbWVXTDYvTGlvUGdGZjFQRTJWL3FjcXhOYzd4VGVkQmZBZWRWbWhnVHNRRTJJdWRNeUVHUEpMcnJLd3JqWXUvaHpKNTRpNmhNczNIR1BRZUNiM2tNQTNuZUI4WGd3ODVYZGFPeHdjck9Ob29jSmpqaWcvdTF4c2FWYU91d0xXRjl2bmh2VFJLckJ5V01lSDM4WXlIa2VCbER2VWhUNC9icFIrQlpXZU9BMktqQ2RDZTJPZjVtSFVHQXVmUVMxN2Z3NDZaaEFJRFJndTRCcVNQNFNDRnNrT0Rjdi9qemE0R2Q5OGduaDhnWFg4TW5ha1BtcHJTT2xUV1JJd0gvRTB6NTIwT1IyWGVlNEJHWHBPakhhT05uV3dTMEVOQkFHbWNsSU1UN2J2RnprSHIrUmc2ckt5ZUhvR1hPdEJTTnZpa3FScDBIbDFOdkhlVzJKQjFMV1hmbE9tZWlhTTBENnFNQjVtdWFwRWh5Z0dVNjFpMzVYYkRGc3IreWpzY1hReWFSc1k0cWtUMlRSZDVjQ0F5Z2puUU9oTWN5RmhYNUJTanc0NDZMVStXT21zYTdhWlhSMWRRQmkyVjJaT216ZzY1bmtOeWhJT2J5SUFKTUZVNU1pSHZEeWM3MHdkdFhka0REUjJPZ0FQM25Bdkk4amhBTk5ha3RsMHJEMkFVdkxnLzVMTDlEOUJFSFg4YjdWWUU3WTduN0lTeWMvcW4rQ0dZN1RTbExEZG9JRHc4Y29DeU1YVHpYMlJJSTBNaVNINCs4bTBlU1N3aUVDZ2E1RW5EZDhSSWZjRGV1ekphWSsrM2VXc0dNdlFvRWRJTHdkZ0ZMeFNNQ1RTVzlBY3JNenJ5RGlwdnBRUGhuRWNtNS9GMmVjRTEzdVhLN2xGdEVXRTZLRFlRS3E5UndpcFpkaXhtb3dlOVI1a0lxTEVHVEg5eStPUU5ETXpRTzhkcWo1ckx0bXNWYTVTTHFPR3d5VVFoQitnN3lac2NnNFdMSUtpRXdDMWZ6cFlCZWg3cjZxdzVIUTQ2UzNYK3BJK080S2JOUjhEcE9ORElKQ2VjQ0k2bE90amx6dEI0Um1HQ1hydUh4MEVuV2JFMHRseExuSVVxWXhTZk9EVXVDWlJtTWowUnpZUENDMGQ5M0xXT25SY1VXVVgwU2J4VHFJQ1dsQUU5bmtZNFFYS1djVitseXlsMDBrUXdOdjFleXh6bk5MSFdWWWsxeHV1RjdaK251ZWZoWjAvUng2M2VPWFJSb2tNVW9ZWEdqNjUwbjR5eHZPWlBXYTBNT1cvNGRQN0pHdlk5SEdtV25DbkZONHJFV1ptdXpzSHBQY2psQld2OGt3Z2tQdlhBUnZ5ZGM5L2VnNlhTYlpuRFFhb3A4aG9xUEYyVW9YREhOQWhweGhzQXVFNTdNVGdzMnlOZjgzc3hPaDNJc01HTmxXS1Z4OURhT29QTWFJZXBydlNPN1lOcmpwbFQ4VmFWeDdXMkRQSGFNa1dVTVJGRFp3SHl3blFJbGY4ZVdLSnNWV1hiR1JrZHZ0eldWQ2xYdWpVMGlIZ0U4YWZYall3Y3RvSVdDSy92ekRGY0p6TDI2bVFHeVJDUjYrVFRFU1dULzYya2Fjb3gvaUozQUtyeHlJV3F6d3praEo3eExKWDlUaGR2aXJPZVVlSE8vZjJ1SlE2OTFKNHhrTE45SEUvc1JvWS9CMFp3Nzl4NTlCejBpTXM0VHFocHhwNHZaSm82YXVucUJFQ1RFN21kakxscnQ2bWJ5YmxWTVdzdWZTTGhHMnJ5VEJlRG42bVpyQ3RRcTFzWmNRYy9HdTJ1cnl2bTJkOVR5WG9TVHZiY3Q5NDZZR0tLN3poelBsOWZmcGF5SzF3Y2RKYUd6VHpDb1JWM3kraklUWE1zMDdPejBwaVdhL3B3Zjh3WWFjRS9FZ0poM0FHNW9PY0pQc2Z2SW5qMVlMWTFBT1I4NTcwMGhGd3NONWNLbEFnM2FlbnNtc2FqbjJ4NWw5citDQmpCUExPVWxvbDVJb2Mzd0tFSmE4dmszN3lYeGpzVzM1SG1IYUZQcWczSTJSZktnMWtqRS9vd1hWc0FTdkFUc1h3VTB6WFFPYXVjV3NOK3N4SVdaUGJpMkxpbU9Nb2d2MDk5dUliV3pzRHVJV01DWTdkdXVtZ21mMmw0Nmo1Szhod0g1UEt5WjZYVjBDRmN6MVNsRXZMKy81RHN1RCtiaDNtcmVWZWNLU0hYRE5LZjNLdVp4OFVoMzlsSEdqNDlXMVp4YnV1Y2FxMno0VFhiY3RPQ1dyeno3RGM1ckFTLzFUQUoycjlCdEd6SGRhSFRTcDZpRk9Bd2x1bEpKVmV6R29LQU9OSFV1OHFjckZ2SHdMaTEybDFnT3FIRGhsbnlzOE5ENkJnZEs0V1dZc2t0eERtRWgxSjRaa2lzZ3ZFZzFwVVpsUyt4Tkt4OUwwTTVpMjNRTkRxVENPc1A1TW41cDBMWEQ5VDZIK0djUWwyZGIwMGZBSFIydUlqd09TTUpPVUZMcUNvajJQODFIVVBzQlpEKzRMdDF6elhWQmN0czV5dzdFNEJzZ0hvOEFrMEVwZThIaWFhMFBJZzcrdHpvL0VrOGloYXcrbUVKUnV4Tm1lSStXcmF4Rlc0ZWdaZXVDWHBSaGdpZWlQNDlNTmJpZVhDTVVYN1NtVENQbm5ET3lvZHZkYkN3K2Fra1Z5SFExUHU2c1dPamJkVTlaMEtiV3FTcEp2K3RtSjhMa3VjVy9IdnBIVXhieU5QMXE3aUV0Q0Y1TzBjS3lqVEhQUFAzV3lRYjRCNE5zYmVzdFh2TlhBZDhDWjFIc25jNCt0RVZkV1VQK1g2c3FaRG5pYzdxeklBMWhwYTNkWGhPVHhWNnQ1L09zWTVMNStob2JlTGpzWHZGTWRZell6VitmTDFvYkhXUTJuSGorbnRERDRJdzBSTXZERDV2N0Vkdm4rZkRzem42alF1YUpBKy9BQ0RjRGNNZzJZVGdNOUFEZTBaejJ4dlhqenFJN1F2OENrbVBuOU42QVE5T1NGNElpaytLOVB2WTNtenRUZU82NFNaSkZGKy9mYnRPRFhzVDJORFdwOFVGOGRaRTZmeDRlZ0JmLzg2TlJzYnhUTHR2bW1FYUpLUUFvMGlxLzNIUjhJTEVkalpvMWNNd2VQUWN0QzQyS3g4bjdvZVJ2ZEdUY0hNVkovcGFUK3pObFJuNmI3Y3R3MDcwVnVPaXNmWUNDMVZUbEllN0tQd1dPTTRsSGVqU1pKOVRtUDBVSk41bDZkWEdSV05qNDlxSXhqVUxNUjRDclNQYWVGc1AySTZOTnNiWmhHa1VONjUvL2NvTUQvL2QrQytJeWN2R1JlTy93c2dPWXRkN1RPQS9DRkpmd2IrYmVoU253TDZNc3ppeC9WZU5yMmg0dElOd2JCT2tjV0p2NWdTaUFkRE5OZkRpQk05V2VxcTRYbUlYVDNOWWpueGRlYzUrVDViVnVHNzhWQ0Q4SjBURVlmQVJWYmg4VGpkT1FYdE14UWtlUHM0Q1UvRUNLOXloSDM1Y05HSlRmM3dNZ2VVRmFPUDkwTEpSZFVjLzV3V0lYUGdkZk93NVFiaXhSNTROTElSTVdrRnk5ZWdGT3ZBTzlpYUdSQmZaNXRVbUJIYjg2MDlmcjU1MnlaZHdiUWR4NCtzRkhUOU9OcDZad0pIeFRzZC9nT2c2QlE2K29KY2JGdzNmOWcwSXcvWDNId3d1cDdwaEF6UXJNMGhDdjJFb2l3SkRNZGU0YnBocG5JUis0d2RDbFd2N0tKQ0xJdmZTMm16UFFrMXB1ZEpUNkVpKzI3VEcvZmZUckllaXgxTjE5cVNMY3JKY2RMZW1iMjYxOGNUVmd2dms3cU81emIvTHBCaXBoMkRlTmNVSDc1UFg5MmdrWFBLUWkrRXRsZmxheHlyTE5VYUR6T2dNZ0JuTW9lbmdmZklHL2hKRjJmRzdqRG5wWWJIT3B1VkwzblRZOTVnMG5GZ2FUbzRFeTlDejJ0Tk9MUGFwTzRuZUt3VjgwRy9GeVI5U0lVaDFlaXFGY3p6Wm1xS2NXU0pVSjlKN2FSd1QxVFRoTWdRZ1h1MzhsS1R2V1dPdzB4YlNlMms0SWFkbTk5NjBNQTFlZ2l2OFRjQ2NkRHlGanBKTmFsSXowWHBZVjRTdWc0eFJtZWRuVHVVSDFkUlJ0SzVNV3B1KzdDUGE4ZTYycEhRaElpYkVGZ2Z6SnIwcFovcndjTUM1V05veE8vTk1WN29CeHZuQXRWQVowRHYwVEFWeHNseTAzdDhObTExVmpYZlRqOHZENCtMZVkwNW5xRHRaek1tazlQSHJtalJ0ZFFBdzNaT1UrQ0doWmZ6YzFjUTVYb3MvaWgvSyt5M2k5RzEyNzZxMHk2Y3FRdG9scDV0eDZYUW5yaytQbWxqYytFZHBqanlucmpyYUcyWjl1RlNEMGpVd0Fqa2h0SklIMEtkYzJsa0Zub01FV3VWOXpNM2tFbzFUdkIrVEIrd1lwM0hNcis4RjQzSTAzY1VucjNqL0pWOU9MYVZKOXFmWE1WQ3FKY1lMTmZVeDdlVW1wNmVxemJocUF2OEIySi9uZjNaOEtIOTJtanBwMmcvWXJTVDd5dTVmeTJ6bjhBZkVOVDRDYngvS3ZEVmNJNVNGUzJWL1Q4ZlhpN0VabmhobHBqL3FZbG1KVDZlZm9hdEVWN3AzbXRJTkxOR0IrN1Buc3pydy93cGVyZm4zdUFSM2lYLytxS3lZZ3VabTJrcmNxUnJ1cGwrQWRadmRlNDhMam1Zb1g4SjlZL2NJbFJ3WnZvbjR3eFJIVFV1VU04TkR6MnlsZVpNb29HWGNMMXA2THBjVzRWb0tTdXRnRDFYT2taczRLNllDWTAzbXpNdHc0cm5HVkxsSjdLZCs4bW5SdFc2ekQ5SG5WcHlvbzMwSDRtZ3luRENuOHRSTnlkY0M1VTlrUVhkRnNRREIxZTNaZlBrTTdkSHlHRWIrRnVFaE9OY29MaDNZdmt3MmxnNTcwVDVQb0QyQTlsSjZtclp4bVpOT1hlc094VjMzVU5sUG54eUFaaFY2Y2MxZzR0cFlma1lvM0pxZHBpbERBZWtYVVU2MXpqeUVlTGhUV3lmMzRFZ0kvditFYnNPeWhBMlJ2V3dQK1hUbkYvSnExaUw4djA3VlJieFYyb1FQWkV6M0pkMkdTNFJPeTd2ZFVwMmowaVgwREhTUkhGRGxaRENWbzBMV2VGVlpVeHlPRS92SG0yZWFza1M4STJVOWtySU9TQmlqRnhOYm9OYU8ra3Z0c0RQaE9FV2Y5V1hUWi9BYkR2Y3l1TXJEM0g4RGJYTmhYT1Fmb0l4WjRuOHNsWDFzZEt3OGxQMGc3bDNEbHovOVlmdWFuKzhNWE8zZHBTL0hWVDJUaDV0ZnhCdjZlTjQweDNmUTd6TlVzRGZOTEtyVmtlZXN1NnlQbG41dmE0aXlhM2dWK3NNaDFGWitvTHdvaFpWUGpuVlNUL0VINFg4RC9hRE0yMmRwZ0w1M1VvZXo5dXA2RkZ2dFVaZlllNStOTlp1ZGkyVXdQZXhYaTJOT3hoZktqNmIrNTNGU2FrbUExemFMb2YraHFaTkZyaTlrSzlUVk9jQUpUMmlkVDBWSmFKNVVORFRFMFpPT2s0YXdIbVgwTy9PZXFvdlFkbjMydmNwNDZHaXRaVVdHUDk5YW5UdjhiYnQ3UXhJeDdpMTFFcnhVZjFFYjhBR0Z6dS9Pa2JtNWpqR3pDdi9VNFlWYjd4bmpzMGtxVlg1djcxdG1adzVNVU5pdjkvN2VYYlp4RXRBNXVvZE5CS3ZhVVl6Y2s0czU1TFlMYmFkLzZSeC82VHBRYkdpbVFwdkI2Rmd2OEtWT3oybEJlMHJzZGFTZzRudFhxMjRxYzA2MkJrcDZldmRNZkFUSHRmNHVHWW5zeG5KN0JNRGl0L0NEY3o5MXg4Y2hqUGI4SlRFUDJrWUM4em1TbDVObVRYeWowa3JpcGZ4NlNrZHA3ZjEyNlkvaTZyNVJmT1B2Q1U5NkpkcGc5NHNtemIzTUhpN3MzNUMzalNPajhHWFhiem5iMkNkMnh3dnQ0bUk4eHYrVVd6L2ZEWGZ0TzdWMWZMNkE4Y0grZkh5aUFwZTBhUDFUWGNScmpyOFlYNzBpdzFsYlJKMWtTM1hOeFc2UjNxcU5uejRiczNwNTNMZVdwN0JmaW5HQ3k1M1Y4amZQeHFsSUhHbjR4LzJyVzlEOFZ2V3AramxNTDR2alFIOHEvTWI3VmV0dkpNN0NWcUdjNUxkY2x2N1B4K094TDRuUEVKNTBVVjVieXA3NHd2TVdUY0I5b2N4ai9WTld0bUdiR3RQN1dsTzYzUnE1ZGxpMlhhQ05VWnozcFh0c3FtUHoyK2RzdDFVWGNTZ05FMk1xNzAwckM5OU9oejNyTmdNL3o4Yk5hdnlMWGVlTGVQUmRxSTcyNjl2TU5kVmgxMVRGKzgzdGw1NmhpNjJEdWxqWCtlMU5YV2tCeGUrbEwxOWJjNFBpWUszYWVFQ3lWTHF0cGJML1lpdmRwNU82dG14RGxWSTJ6ckkxS0d6QjNja1k0SitQWStYMjk4dmhZbXdLbmwrNjNTL3RKWkpIZGxhTjRWWHdBZWx6Q09WQmhXK3E1dy8xNytWMnNKbE5yS0o0QXFYdTlvWkI4N1p4MFhqMEFOOS9ELzN3TnRJM2RwQmNPV0hpVjNxRURUOThrMFlUZ0hwNEJIZU8wZTRDU1p5RnVySmZTK01CMDlmalBwVnVVQ2xXWnZxOVRCSmRZUHFvdjluV0hOODVxRDlUVWIxUTlHTlNRQVovdDhmM3FNZU8wZTdHOW9KazZpdjN1QWZYZU9DYW5SblFob090NGIxemJyMWUwZGVEbG9xaVd2OSthb3FqRENJTUl3S1ZLZnU2WXJJbDYzbmZ1a1ZiN3FMS25hS1BIbjMvU04rN3ZqZHR5K2xTbWNSUTJiRDl5aWFsc3JKUFQwMmNXek4wQTAyOWQ2WUJsNE9ZSGdsZ1FvWCtCRGZhYk5JRFg1dzdtcGR2RGdlb2F1TjJVUWxFbC9vY2RyZldzQitpWU9RTk9DRG1WZnNlTHVVc3lzUnVtZExyb3ZmWXBLbUxEODdpQ0l5MFh4WmNsOWtaZ0dYV3JlWTFsa3JNY0luN082ZFEvRWY3Z1dSTHBSdG9pLzVhUTRZd1Y2WmVxVlppZ3RDVi9tMjRqTnhGU21LaG9yNFBzWTZySjBKTkJJRTBuUHZJcUIwT3NBTlV3YzBadmRtcSs1WHkrL0lPbU5rZ3NWQ2JnZ21ReEJ1eUZzbVppRnFrS2Z2eUh2QjlSbEFWRVM3TlBRZG12dnlkd3dQcHhRR05qL25FekZpREE1ZnM4M0NRc21GL0ZCbkRmZ2pYWkFSekh6bzl6K3gxT2xIem5tb29DV0NwZ0ZRU2U2a3hYa05ZMHFsQ3l6V0owdXZjZWNXNktqaXY0T05ZTHd6YWtxSndQbEQvanpYbXExSkxCOUl6c015M3hUaFk3cEcyRmE2QlNqODExeEFCa2tmRU9ITTBWUVB3bWVhaFNwcE13ejBxVXlQamNwNFIvUnZLcUxsc080NnVRcmxtdWJyU1BWaERYcDdsWmRoalJtR1YyazhnM0k0bWNML2ZmU0ZqVHFFakJubEtUWDVtcWsyS3RkemNPSVlDRHNnUVVPNGRvek5vVHRHK1dNQ0M4bmt4ZU5KRkFPbXFhYlEveE5MWUNuVmxGa3BRcVFieVFWUHZJTnlwTkpwdGRIV3dRM1NEVzNCUStlOHNTWXNLamZSMmswVFFaUHVpbGx0UjhMeE05NHFVbVBPeW9DelhpNnBLdnQxREx0dEpPeEtvRjZBQjZDNzlQZEJ1RW1BditoNDVaUE55MmN6VXhaU1RaWkJjR1JabHg5WCtUbjBIeTl0ZVJudEY1dlVkdEVka0ViQ01DajVFcGVxNXZqbmVkM2J0M09McXpXSnR3d2t4dUtXb3lyUHpSNnpUWnNBYVZuRE0xVkdRZm1rbG5CL3BEY25vT2txalpaMVdLcVZtNGNKd0xMQ09yb0dCZXpkdmJZTDJFTlZBaEZpWGRvczZoRVhmd3dmRWU5d25sK2sxaWl2cTFveHQwSzFKS3VGa0x0T3J5SFhOSnFLVE11NXl1RzRYL1pESTFIQ3AzamtUbkwvTHpuZXNkVVBkZmhYOWJORytvVjY2WlJtWTYwVEcrS1Q5aGlEc1NMODgrSEtncWU0TVZTUU8rNmswbktlMEhnUEpENUluRFBuLzg0STZiU1dad2NrUEJrNlUxODdBV3RzU0IvUFRwTlM2SnE5YVJYdUNjWVhxSEJiSDVpdko5TEk4bzMxZmgxMm1uOWJrTUMyU25GaDlnSEdBMmxpdzlOUE5jY1AyZWNyN3R4NmhBVXl2ZVoreG9pL3BrYlZNUks1MXlJR2hhWllQb0IzQnYxZEwwOXk0Mk83QWNoUGgvWmFNUzN2ZEh1T0xjMjFNcHBxNDNOS2h5QXRYNzVpYXF5YnROK2NhNDBHNC9ISnplN0xPcTFwWGxMZUdRajBFY3orajBFSFFodFNWYm51cDdDT04xQlZOaHdQUFV1OXhMelNzeTdqblNBKzE1VmpMZllkeWI4bjdGT2xpY1pRdTJ3K0ZURnJrL0xVMW9jMklhR01QREsrZ2c5blRIWlRwR2JUMTdKc1dxbFNWeEFFK0JHKzFQcWpEcmpGZGRLM0hZY3VjK24xSy94SGxIN1B0dW5kUEQyMnpJeWRsZnRWWS9xdzhlN2FYNjhrOUlsWGcwT25IYmFxS0dxdml1MFhmczlxanpNQ0JDWWJtWHQ0eWFES2tmWHE3VHhyRGU2VTZNWTZmUDFYYmIxQmJvNzRtS2NjUld4SCt3alluQkY2c2IrYTg4ODJNcjdmbHJwbWgvdXlrRDJEUkhvT3RvU3JieW5YdFB1eXNxSWxpY0Z6WElvZXBGYW10QjZ2SEM3YURQSTFVYTB2ZU1kK2h0bjBRTTJkUjIxRlpCMXVESmVZK01wbS8zdGE1Vi9hZHBRcXFmZTRSblJiMldVV0dsbno0MnhQdGhIaDlNZDlvNmpxV2h2UENuc1B0alhMWW1EWko1WFpNcEYrcTNJVnprSDFEdnNYdFMrSUhpSStnYm9HNnNKRE5sVFhXMG5CTnZXNXQzMlNtMzJPUTE3K1crNHNXaWF0SUoyRi9xTTd2bkpCK3lwd2ZUdXJxSksvdmFjb2MxVDhoZjV4SkdLM3pSVWxQOWNJbjkxdXVDWDNoNFpyelRRMWx0RU4rT3VMRGV3b0R0cCt3UEdUZ2I2S2E2bVY3MU9SK0g3cWsxUktoSTlUMnJSZER1UzBoZlVMZ0wvamlBOU8zOWdOcVE2WU9YR3J2MTdUeGMycHNsOXlPbUJTMVcweTlFN1pSbHAxMVZXOVNXWHNJU1MvY3ZQVWhzak1OLzBOUjI3aDcxbGJpT2cyUVFCKzV2K1RzU04vTmFHZU9jZ21kU2pmRWMwZlVNaitRTHRyQXhsVnprVFhjT1dZYmRkeDJpZGZzYW1KdlowR3ZKZStaY084WVlvOTRsTkNERzJRYWxHUWQrUUNodDhZbzdZWHZ2cDczcnNIUm9MTG5VVFJENUt5NWl0Wm1MUGoySGVyc2k2TmtKbWM1RHh3dXhYNFJyNWREOWxzK1FsRVRJVUhSc3h3bTZoMm9OempDQ1QwSDhjYVozM1MvU0NJNVN1UmdPOWtwbDJ0YWlZODNpQ1RMdlgvTjFaVWRsS0xRTzhjYWE3VHpjc2syMm5sNWN5amFPRTdVdHFZM0dKaSt0WlZ1WmplVHpoMnFuR1gyekR0MlU4TmtqSm9xNFlobnlVcGxiN3FRZ2tKN1NONkE5cDQ1YU9vY1d0QUI2aVpiMmxlbWFobCtEK2Z4cE9FY1c3ZWxacG9VZHJpdXBZSm9NNVhFWHFLcjgyYTUwWmRHSzFjem9nbkYwU0ZQeGNwSS94TjFIdUxvR0IraFlTSnE0VktkVFRWMW5lUGdyRlFPajZlZlVsTlJ2RGErN0tCSUMzcVl4RXRsdHFFUnhGc2l0WXV1MFBUb3MrL2RjdDJlcFcrU3Q0Nk9SczNLTjJsVTBwU0t0SjB2NVFoc09lM0RxMCtaNFhGd1JscU5kMTQ2MDdtNE9oSWRydXpoOUdnSFlmcWMwTXd6blhtSjNISnBrOWM4Y25mRGRFc3VlN0JWend5TlZlNEN3L2ZhcWZlNDd0WEJMcTgyNzUvczRGRElrNHJWVWRPNW9RcHpYZitoY3NkNnRzTkdxaTN5aUU3SmcyZGt4SEN5TmJ3VzZmbnprSmhqMUFIZHU0VmVDWW9lMEY1bGZEUFB2R3ZKNlk0WFpGd0E1OWdaN1gyMDdLemZTemU5ekJSZDF5aThvWHcvMFVuSG9mQlNpNGFaT0lvL0hmYlhKUFVCN1RXbGwrSUdqdUpFNDFGdGxtOUx5Yjg5ZG1NSDVsTXJza1Ruak1nYjlIRDVCc2dGWHZqSUttZnBqMG5xN0ZQdXRSM2JhNW9LWE4zblNqUFVZN2VTMURXa3JHazRXRjJIbzdUcWNVUzZSN3hudTZuVVdiRVZQWU8vcS9VV0VSNEtTNHplTmtFc1NTYUtsSHRFK0xZVVhaRVBuRmZFNDUxK1QzVk9qeThKYWpwUzBJK3gvZzNmVjJENEVwWDRGbnJTeUNyT2pQWWU0UDVyaUlmam91TVAvWHRoU3oycXplMnR0M053U3JQcFZUd25ycTllZ1ZQV3NpMU9PZ3RaUjNETmRQRS9GczNpeDdYYW9LbmpVNk9uWlJIUldqTzNBWGdXaXF6ZWxTTldTQ2JmNW5LRjlRS0trckFqMzZ3cjlNQ2U0TjNRRTBib0hlQ211NnhIUnIySEUzdWQxbnFsNkZTR3Vha0lkYmhITnJDN2JEc09pVUpCbTNJTDdjWDcxa3lodEdVdm9MM2RCZWdtRFh6cWhFNVpQcEVvTnFJdDFFMUY5aUdQV3VJSHlodTVYVjMyS0pGTzdFalVKazV4bFB2QnVTMzROc3BQUG9jRFIvTDd6dTE0bnVsS0UzZmVnZllrdEdmYkQ4NXl0SGNrY1dDcVlqK1N4TDYzSEs0am9tdno1c2s0RFR0OFQwNGZRMTBjSGZMU1pOU1RjQTgrZVJMUngxVjQ2MDlqUVdyNW8xaFg3aDFFSjhnSEdKQlVyajZZUGprNzgwdUlUdURJQ2FXSGNRZS9IM2tHNmpjSFpheTd0VlJJcDczVzB0OERLcnRRcDU4T3luQm8wUnVKOHVpUW1OOU10S05yUkwza25rS0VWN0lueFUxY3ovSWE2UURVaVpGM2E0bWp5QWp1SE1uYjRZNWYzSTFCL0w1TVBmVGZpTHhYSTUrUE5RT3VoK1Y1enpLMms4UUxuUGlFYTRrUFQ3RTY3cWQ4UXlKeTJDaTZXM3d4Mk1TMU1sNnRGNDc1amlTRnpKcEdad0p3QzhNSEhKZ1k0MHZRU0ovWG94ZDRNWFB6UVlwcW9LaXBxUzRKRW5VWlY2WG1jQVFIdWVCM3FGb2hUeEk1WXNhVWd5TnM0Q0MvTUFQT1RRTzBYbkZ3V1hkUVg4c09IaVRMVmd1YTlFdi93ZEZVMTExMjVyRzlHSmc0eUNhYkVtWVJVL0p4dHJJNmxHTFVKSTJ5eTRJR3JKQzZlV2RWRHVqcmdpRG9Od2dyMXd2Wkh0ODdFa2dzTnZtRGpqRVJTZllxQ2theEpqTEJ3MGw4TVVrTjBKUkRoN3R6VW5sWXZoVG1PSDZXQzN6SkVIR0R6c0JEemNVd09Ydmx0QlRscGlFK0FPVk1QZTRiaElkUnByR0g0VGdiTUpROE5zUWdBYk1WQTIzVTlDak5UVVFvWWlla3Y3cEU4Tm1zblNOdko0dlg0MVV1dXFTaEJNYUV4dFdNZVdWU1YvTDZhK2lHVlBlRjMzdHVIdFNvcmRVcFhNWGFlY2h6RTY3Tk5YMnpkZzNjNFVnRnpxSmZOTVpuTGIvVTcxc2RMUk9jNVRSYWUvaDVuK0prcUg2NGJJOFNUZGsvTGRVWmxTVlFETGVNQU5Ma0hrQjFaeW5keUN4bzRYaUFzWkx3OHZ3QlBYTjVacDd0V1UxWXdLR3ZTa0MyeUVSMXBnR1d1UkJlczNTNFhHU085bE55MkZBOTNDYWhLQm9nMTd5K3h5UUhlZHFpVDVwUVFWZjhJZjMwY1lEYVpNT3g0UnhXRzVxNy9iQzRQNkJMNkhzZC9VRjg1Tm5OeC9CUlRaakw1enhmam5DSmJuUTl4K1VGZFZId29WS096M0lTQUg5QVRTNFkxZktMUlBud1h4bm4wTHdpNWtuTDhKTVVoZmVJNjBwd3Y0YzhEVTFoNUdKNngrRTkvL0NCYVRnV3JFdTZsdVBaZ2s3elZ1Y0lEZytIQ09ZaEs5c29YWEtaMGg0SzI3cFR0V3ZkWm5NSHloSFNZdGxiOHMzNnV0SklYbnpCbHdHejM1ZUQrTUJjRkhzaGVUZmZ5aUhXRW83ZmMrYThML3ZJQk0wR0p2eFdIVW8vUzJQVWF0azF2QUZjZXhPWjhlb1pORkpPZ0dCdEdhYUsrZ1IrR2JxZjBTUUJ2N2djMWlVSGdublZReDQ2TENVbmNvZkRSUUxoTVYyRkUxOGhQVWxlbDQ3TjZhbGJFVFZGZlZmd0dUMlE2YU5RRDVPaDdpeEhYYVp6d3p0VS9iQkVWUTI0VGY0U1gvNTZ2MWhRa3g4ZEFYalFKR2JwdHhTV3p1VmQzb29iN1FWN3dUYWxRU2tsMWYzUHJvRjVyMFNqeHlzNTJMVkkvbzFETG1jOFdNZzJIaDJrMFF3c094UEFoVE5QMEVaZTdlRWQzME1tSVJlRk9hZkl6aVFWYUY0L3BBZCs5RDRTdm5xajcybGpPYU9WdDZYS0EzUzRad1N5YTR4d2RSMnFadWNiTEhyVlMveVkwSEJ3VjdaMTEvbWFzRTFPNzVQNXEyaVVWS21zSFluS0dLOGZvbWFEcXVOTXhxUVNOanV4djU2TFF6cWRQYW84dVYyVVpCRU90U0NYVUJQbDFGNUlmeGx0NG01a2MzU1pIUXFUWXRrRitSczF4YlZaL1BFVk1EVjBHaWMxVlM2ZDI2Y1A4YlRWM055cWNmT3h0RGJOQjIxdE1YZ3kvVjZ1VzhxSjJYOW1mU3l0bmJHK3RhV1NibWhlN1Q2WjJqQU8xV0VYL2pmNjNFcENRNTFadC9pNGorTkRabDdvL2ovcDZFTFMvbDcvZUxjei9zTDlzMFNRYUhLME5meksvdUVrNW1BZUdZcXNvNk5acisvSjh2d2pPam9rYTY2Vmw0dkV0TEplblU1RXZDcU4wWHdPdlhMZzJTUjZWT1d6SzJBcTh6aXBlcFdHYzJySFI4L1lKcW1oakZKTEdjVVB5RC9naytXTGJnY1M1ZFBqdG5MaGM1RmtjdVJIVWQzMll0bHpJcG4rSlVVRlorT0J0NDBITHZGRFBlUmJZSnVZSGlHYzlCZWVLUmlnOE5UNHJPZmFaRFRjVk5pTGt2ZU9TK0puNUdkNnJwMkdqekh1Y0xpTXFiSjZxVDgwelVLSEpzWmJiWlNLd0J3UDR5czF6R3pnTFpYWmhoNnBRSDR3Mmdrd3ZCMmVIK21OV1pNMEM4N3ZYOFF5RzhlY3lMMkxwVlNGeXBGdWp1OFMveEo2S2VsTUlEL2Nvd3RPcWE1WjF5ZmxNTWRPMUViRngwNzBPMHBydVcrekx2d0s3bml6WlFRNFdieVFuVG5ObkpFY3pQZ2xwQ2s0cXljcmxXNWVYUkVQVTRIbm5WRjB3L2hiS0xGVFFVZjRsY2JIcFdNeGFPOHpWWEs4UEhuZWwveWxKdXhKMm93ZWozcmV6TFpHb0FFem1CK2ttL3lxMmNETUJnL01kUlVRTXR4WFNKVFgxV3NwNWx2MnlsOXlTSUlTQldvT2pGUHBacktGRksycGJsTlR1Z2VNalVHNFZEVjAxYmF1M3VGcmh4ZWxVcnI4dW9qYVVycjhkbFMrekF4Rkt1a3o3bElpZWgxMXlmcDhZVWxIdjV6cVhDNVgyTjU2Z3dmSWpXWm43bHBqU0JtanRRYnhoRktJUjJ0REFTbVVmS1kvd24wTnhSSGNZUncxUmxJQ1g2OHNrOE8wTHlTMXJWU3V3a25XSXQyTWFtYWFuRExCTGVtRG9zUm9Xa3JEeGhZMXZsWmN3MlZZR0c2UFRhdWowdnBkcWZ3RWpSblZSTjI0Y2psU2VrZ3RYdGxzeXhrY1B6ODhHMDdHaGFlWGw5QkYwcEJZd0NlaXJWVHlVQTJFRHlkQVdraVdJNUUxY2pqSmwyVVZ2Vy93c3lLcFJmTHgza0dKVUkvRG1pZ3ltNnFJRHJOUXBNUmJLdk5FVjVDR0lqQ3NpMmRVNDNzdFZ4TmJFYlEwOERqeUFhZVdNcW1wUmEvTS9IdVUvamdzdnNGcHRISm0rS01NbFJzZFNZK3NpK0tmZWJCYVY1SlVoMit1RklqZUtraHhJQTFkbk5qQ3pKbnY3ZENGMWhMQUpUR1ZROWdpa2FHT05vZmRQRTBhUnpuWDBiTWF2S0kxM3pFOGxkTnhKWjBhUmFISnVrNldVWktJTktlbFN5bTNYOXJMMmlTMkV6S0x0eDRyY2dzZndsZEtnZmx5TXl6M3E0ZlR0TXgzblVmbjJlU3lCNUk0ZU5SQzVjc0Z6dVJScnR6bCtaS1pnbVpOM3dMRTJxNU4yWWE0cGZoNG5uYUxKQW05TFhmTEZrNWRLVmlwQk9KNE9VdEpabklKWHNVNmNKbzNMdWVqVmowK1phRzM0ZzduaWFaT0FrMkI5TTdlYWx2SWl1TGQzRnIyTkJING1pK2phM3lZVk9PdDRRMjRwRkdVZ0ZtK1lxYndQRDIrTktFdThsNTNpbEdXQnl6T1pwKzF2S3dGOFhwV0tTZXVqc2xjM3NoNFd2VWVHU25WS2M5TGtxVnE2S1ZNbTduOFlrbzdDYncwNlNPM1E5aUVrVnZ2U0FsbjdmdGNTUWVYMUNBRkNiVlJlbEtPSzZpWG9DVTZGMDIvbHhTbElCemVtWXRDOGZVbFNQNXhOd0RuTW82aGErYml6L3l5VDhMWE5XV3FaUnlpYUFBNmtXTEhxU245S3ZSTDlGd3BPaStqK2VRdzZNa3dsNTB5dFBHOE5ZM3ZzZ2owd014S0YrQkoyWUJlcHVOb2ZpK1R4cEdyTFN4Nnp6MmUwWjkxcFp2WllqNitTL0h6QWJDaEw0dTdzanFrdUNzMmh2MWtxc0xucmVJNzRqZWdPL1pGRnhpTGQ3YzU1RGpkcjZiNERYOTc4Z0krcisvVWRDcCtmN0lBZ013N1BISXRKYjYwcitaaXIyUGpNV21oVE1wbnpnbGxHRDk1Z3lKTkVxVjVmTVcza3BDN1JNNjhZTVRNMkZ0VzNtNWJPb2hjZExNSTJXMXlRMGZwdmhENlRlUG9YUlo5c05PeitObTdKazdQejkwalVmYyt1VTdpeDQrTGhxOEgzcU1kSjQzcnh1WGw1U3I0ZDJHQmJwTzRGdkQxTG05cmJnbGVCUVZFMXdMNldVOFROOXg0QjRTNXEvV0hHSU8xQ3RaZVlGMExRM0xQU0Fqc1ZVRHY0YmhlQllJQTRiMFdJSFBnK1M0M3RtN0JCOFg5TmpGNlVSQmNHL2hYc2Z1VzNvRnhHWVhBTTdOcllXM2JFWDZGM0lBRC94TnR3aWNJUkp3RjVtVVk0WUdFejVzMHNIL0JONDdnUzBqd1AxYkJKZ1UybnVsUzBDTlBSSGV5WEF1L3J1b3d1R3A4eFJOU1dKZzNremgvdXJVM0Jud0N2RGk1RUhaNllycGY2MmFvSGE2NENlWkZvekZycnhsVWp5SlNJWE42MVA4WldoaDRBYVQvLzdVa0VRSjdiaitpdVNpS1Q2d1J2bFpEN2tjWEZLY0cyZ2hDZFBqVEJYY0hFbDRDL243Rlg0ZTBhaFFQRVptUU54Q0p3b2Yvd2kwOGg0K3hUS1dQYWlIOHY4bmsxUnVkbnVIM3Yza2pkaHN2c1N2N2dCLyszYnZ3NzhJUTJIcVFSa0pnMjFZc0pLNGQyeGlOZ2hjSTl0YmVaQUtqS1FXb0pxLytPcUhuMk1tRmtFYVdudGdYUWdUMzYwS3dFS3gvb1dRMU43YU9CdndYRThLWjB2Ui9KMlArVVZGN1ZNYlNaZjdmbHJKbjd1bi9RaDcveXplVXJQRnYzay8rRm5OK1U0dG5kY1k1M2RZdjVLM2FQY1hnc2h0M0ZOSTRzazMwSmR5U2F3SGZVZ2YvemQ1N2h6Uld6Y1YzcThiRjZ0alZkMFNkUmZwRzkrM0UzbENDdVJTK1l5Q0ptWHNoYk94dnFiZXhyV3NoMmFUMmo5SnJoUUg3M0pzVnIrdTVEOHpqYjRWcEVxVkpCZWFkdmdtOHdMa1F6dCt3QzRIZk1DbUlFejB3N1F2aEtRNkR6M3JpWGd2L2NaVWpsK0d3SzJKTnJGYjV3S3NWSEpwQThSOElVaWVrODE4THYyTnd2MysvRk43K0pNenR3TEkzc1JBR3RtQzZIckNFeU40UXRGOEovVUN3TjV0d0k3ajJ4aGJpSkl4aVFRZWcySlk0aElyVWcxL3NFOEdENDRCTStKYUdpVzBKZW1BSmtSN0h0aVdFd1pYdzA5c2ZQNHE1WDJIRUN0ZS9DRmZGL2wrUlg3azM3VUEzZ0czZDJobDhPOXA0UVVJL3Z5cmZUU3FzR20vSis2dEdQZ3d6V0hFZkpoek1zUlBoTmZ5RGhhRkNJMURBbWFZZHgrUkswMVZEK0YwZ2ZyZGdlV2J5UmxneEYyMHlFOE1wdlVjaENCUGhOZHhpS1JaV0RWK1BWZzBXa2pmYys0THdxSHRBV0RVUzF4WXE5NFlLZmhvblFtd25BdUlwRHE0clpuRkpLT2lCRUNJSlZnTElEaXp1M3hzOWNHemgxU05rWTRnVWFGTUtLK1orMEZWRFdKR3JRMHREQ2RYVnhjQXo3VlZEZUcxNURoMFVqY2d1dUx4aXN1YlhhSE1meS9obTFuWDFqeGhqd0xBRkhZMExVWWxtS1k5WlhxWkFGbm9DcmdwVWRIV1FsSmtsSmh1b0tSdkMxUnY0LytXUFhyNFlNd3dTM1Fzdzl3UmhjR243VVpJSmVKNzQ2QXJyMWxqK3BmenZWNUdlSlBZbWlPRk9XNGkydVkwK2lSSWtNQ0JGUWRyeWdxME9QTWppYUVCb1FnY1FZUWtTRmw0c0JHRWhtQ0U5K3REcUZieEUwQjNkQytLa0xCSUlIZVlBL3ZqeC9idnc2cjhob0JCTGM5dXg5M2RvakN0aDFVQ1UrUDA3dDBBTzByN2dlM0dTUlZEOFJNbWxGMEJ1andXZHlMa2tEQytFbmV1WnJyQ3hIOVBZamdVdnVSSVdheStLb1AwUHVRL0xPY0VNVTJBUmExM3drbGlnclQvS01xM0FKTWF1bWRRd0dpdHFpQ0F0N1NHVmVIU0xXQW00YW1DenAwSGtGbFVLa013S3RWQWpvU3BzRzI2RTEvYTNYSkpDZjBkWWtiRGdxdkdHRUgzMURmWVNYUFJlWUJjUTUrRFZzRGplU2lpNldFUVZhZzMrV0VYYWFaSStoVnhta2hKKzBVeFE4L0J6bDk0aXU4K3BDUWJkUURkc1VJZHBpaTgrUUZyZEFJUmZWNC9odHJJWUlSTkR6RUxaNCtveGdaZ092TEhSUGRoV2ZxdDJYSWR0ZE1NMkppSm9zbFJlcUdVMzc3SEthNjhJY2lBMzBrRi9FZEErc3l4WTRrVkdoT1pmTVJ3ZFU1VFdyaHhQU2NDdUhmaVBFa1VkeDUxREQxUVQxTzBYL1BzYkRDaVU1RjV3RE94WERJdFN1anFYZzBzRElaWEMwNmFBN2V4YTYrUzAvWktQalh3UzVJKzl3Tm1BNzlmYnIvZ1o1M3d3QXZxTFMyMU9Lb0FaclFKeGVpRVlhVUxpTmJwUS9BNWxzQTBlV2ZGTHZScElYMWNlbVo3dTRpVW1iQ2p3bkVSNERleUE3dG43emh2aDlhWWc5dDkrN1Y5cS8vMzE5OVhxNnRmTHE2Ky9YNjVXVjc5eEd4eTdlcnY3UGs1OWxpM3NuQlhZSDVuTnIvT0s0Zi9WbzliWjZFRUNuVERJQU5TUHhHaWpId2lyQnJId29YVkFxSUhPbHZ0cjdCVFVSWDRlVzBTNzBaY3IzaG4yZGxnSHJmaGRnTnVVa3FIUmdMOWpkNEJCUmZFMVkzblVqbENSRDJURXRaM0Z3dTlDRWs3aU1LZ2RtYWYzMnNISjF4UjVwK0FzekNFY29xc2ZFRnRUdVoxY3NhUk9Ba3hydnF0RHM3OUF1WWNVTFpyd3VQYUdjOW1iUU45a09SVVJhY3RLSU1hdWVGTzcvcEpsdHJhekMrRVZGUnpYditTems1L2ltby9SVjhLUEh6bUdYai92d0VHU1hrT1k4cms0c0U5QmVwNWFzT3hITCtCNXFLVDd5WTM1dVR0VTUwaTgyb1RBWmh5bWNCZWdlSWV3YXRpV2w0VGs3MXZQM3VIZmExUWo3MWdRei9CTjVTZThkM2pHTjBRUzVURCtBcldPcVNmRkw2OGp6MXp6SHdtclJocFQ4SElhL1IzVEdNU3BHZnFSamczRnN4UnU3aHpsczdMN1VYY1dUSkI5elpyVzBMZ0pRb0VNY1k2Qy81dkRaa3lZa0pHVC8ydERaMzlkNUl5VHFNKzlYQmFZejcxUHBkL1I5d2dNT0ZvWjhKS1g4V0JYamVzaUdBMlJCKzNrRGZyVlRaSW92bjc3ZHAwYTlpYXdJUkVRNlhJVmI4MVZvelFWd2pnL1UxVm9JNDVuaFJDaFkvS0VFK2JJQmk0SjgwdEJqeUxnbVZpd1hRZy9sUjl2N0NpTW9Tang0QVk1ZGxKK0FZUk8vUU43YjVzWEFqNFFxZ0lPNVZNdDNGUnd2UkR3R2dENEY4cUExTDJEVDhkT3Z3UFo2UFFidWduLzh2WXZRU1ZGRnhUaHRlaWlzcjJDTHNqUlZSUTFMb1JWb3dvSStybVlIblAyOFppdERBMWhLTVdFcTRKdmNDVEREWUVWQ3h0OXg5aWJSTVJmSUYwVEorSEdScWVmU0d1aHM4OHJKR0pLc1l4Y1JlYUdTYU5lQ1dLakFNVi9vUWRGWDY5VGR0QmVXYU1ZUmhHaVhUWEM0QktIVmk2amRPUFlOWHF5aU1QQkVkQlV1VlZUQkJ4cVBxdEU0cGpvb2IzWHpRUmt3bXBGeGxxdEd0QkZnUC9GUTY3Z3hqaGhJdnpqNmtQekd6Rks4UHgxazlVNXY4Z3hnTURiT2R5L2ZxMWQ0U3N2c1gxa2J6eHVRaDlicHVpTDQ4aW9oRnp4R0VTREgxKzVMa3dXbjJZQ1RoMDR2cjRqL255KzhkNEZuaEFaZ2hqNnVoMTRwVytjUEJxMmFrUjY0a0tEaGdIczEzOVlYL1BaUFdpcElJcWxDNm9kbGFNbWNxcUlHSXVHQlJsSEtXZTREUGxLRzZkMlJMcFZ6TEJaWUY3dXZNQUtkM1hENGlmUERsbUZCb043OHNOYXZOZi82ajBXMk9laUs2OFFYd3V2VGQyM2dhbkhtRmVGMzRVMFNMd0Vtb1N2MDhEN3hsTk5MUkgvd2VCTElVSm92THorNk9CWWNCMVJBZStmWDlGZ00zbjQ3RGtDUS9iL2lBdHFoL3NKeDNLRnF4MDBRMThUeit6SXNDOWNiKzJwaTNEc0lJaXU4em11WlU1ekVPaEhkd3p6Si9LUjhkaEhqeldnOVgwbHZMcENwd3ZIQlFkOERXcU1ORmdINFM0UThPRkpMalVJSXQvOHVWQmRqajJPWGZtUkdEYkt5WVNYS3hpV1FvSVFCS0Rua0hCV0RlRzMvL3IxM3k3Ly82Ly9mUFViY2dDREJHa1J2VEFRTXVGaFBvV3FvUGltc3BIMnQyTG9mL3VKU29jSzZxNkYvc1lKaGVISFBNUUZ0Y3EvL1FULy9QK0VORWJiaWc5N3lGbldxYTE5Rm5HNVpEbUt0cHlFWWhJeHhGc1BKVEx4WXBGdmlGQUM2YlNxVjUvZkErTGgwNjI0SWlPeWd2MjFGMWoydmtBaDh3cTNVWmY2NWFGNTJidjY2ZXRQN0hiOXBnZEMvN01rb00rUTBtNnNHci85YVVEcGdvL0RXYnpCZ2RtLzFINzZDdi9FNEphZ2hjUUZQeFRpMUhRRlBSWVd0cm14VDUzSzFrVXFxTGI1RTF1TG9ZZjRNRjNiU2dHMm42eDBRODV5b0ZYbCtiWVdCdmlKcndlcERoYlE1RWFyWU94WjlFUHBoTmpFdWFoeGxXWmVZZWlSZ1ZnbmtmN0NyYUpUSGR1cjE4ZysvOTJ5Zyt4TmFaUGdBMGhNOE5rZkVEMWxFQXNrbndTVGY0Mm4vdFZxOTlOL1hyejkrcy9Yd2orWmY3MzUvdTRIRC91anQ3VUZjeE1TMlJ6L0JlQVhaSEVTZlA0MUR0T3JsZlhQMTZ2VkZmenZtLy84MWZYanIyOHFVcGQrbnpOSHkrMDAvYjhBL29LU09maHhrSllqODRjdlE2akc4SktxbS9EUDFXcjN0cW91NEJEQ0lReHM1Q00rcit5TkVCMjhFQUE0MXNKSGFSU0FZMnI0cXZpR01lWGhzTFllbkdrVVZKSTh6dWZwbzBiRUdaa2Z6NjJzTnFrRDcyU1IrWERFT2oyUzFFRUl0R292bjAxSnIzSlNZaEl3R012aURLTUNJWk94Sk9yUStMeTk5UFluQVZ1L08xZFBjb01DSlNuR2dxR2JhMkhuSmE2Z0MwbTR0b01MT0IrT002Sm9pYkFqMlF0QmhvdzQ5RjNaMitjTzUzUGVacmprREw0NVRtOFh3aXNzOWFHbm1HOE1QcFJERVdTcUUzTC9KUTFZU01qR1BuZldUQWtTQmIrTFZmeHh0WFhVbTRodGdKSmd1QUFQYzA0VmJnU0djWExHZkxsUlhNclE2MGZSWjVwNmNwTmJqYkdnYjJ6QjNrTmd2SVFrNWVrb1IwZTN3aWl4TFpxd0lvQVE1N25FUXJTeHQxNll4b0lkSkJ2UGppdTVMRVgyUS9YNHZId3l6cDJzMGpOOGRMYUtOb1E5WU0xdE9zUXI5T1hhRExnQzc4eUJBVG9CL01jM25GK1VDTHJ3Y2JZUVVDb0dwRVU2OTZrTUtPTGprL0ZXdElDT3MrSHhsR2d1YUtyVFYxYXJCcHlZNWw4SWorR0c4dU4veEFKMGplaVp3TW5rcEZmSU1hL0xFR0tGVXhGM0krS0orWVhka2p6aWxoLy80L0ZMSXFSd1JIUUxuYlNIdnBkQTJzanAxc0t4U3l4QTlUZzNpVkJ0Uk9JaVVWa21rM0phQkpxWlliRTU4VWtVMTB0c0xOa3J4bUVoZVk1OVBRQzZ1U1o2QVJ1enJ3bE9DbS9sSjhabndmOTg4K2FNdEVlaUIvRThjeEpCb3YrZThaSUNpbE1sandmbGtxTm1qZFdIN0JKTzQrYzVCTlFMUFc0RHFDOWVSdTBWUGN4OHhya3NwWmhBbVRlaVVVbVc5TGd6b2Z4cjlzU05UZWl2eXhncEpOcVJYSkVpVVlFd2JQWDBsemw4Ky82ZGh3OVhGUlJaaU5XUEtSSGIxVHhnaHJFcU1lbzNSUVQ2aitWNG9PRzhNTWhySVQ1dElsY1BXTERZSGVGU09zcEp1eGRNOUpqbmZYd0NUOVVubC9iQVIyeXJNK0pma0dYeFRGS2RJRmgybkhoQlplVk1CbFlwNXdHZnk1RUVsT3FHNGNkSER2cjU3Y1p2OE9QWEw0VkVZMnRoRm43OWVod1A2Q2l3ZGxsNUJnQzdCdlI2Ylk0SFE4VTRLUWw5eitlYWtad2JTQlFlTjJ2TnpGZFlQcGZ6SUM2aFpYcUJWTkUxTitYMWFRQXVFUHZRdnhRdnZ2M3BBbXVHSWhYcEdLcHk0Y0hrVCtDMEV5eE04SHowNFpFa3RCTDFrZVFHbk0xQVB5MnlHWXBCb0d4N1UzbVB5WFhnWCtRSXIzeGdqY0xrM3JjU1RIaXNvNXR5Vlp1U3d1amVTSStoelc3cnBrc1MyWUlrRkhSaHVKRHhsa09ETHJBdmhCM0tvVVk3aUk3dElOcXVoWTM5YUcrRUpNUVV5YWUvY2RJTTJtTlFLMXpoN056WGhFbmVVTmZtdDFYak4rRjFzdkY4NFVyNFhkallFWURTOGJmVjZqZjR4MnIxMnh2MHpwczNTTEhrbVRrSUlKejN6djJPd01PLzEwRlVzZWRva2gvY1F3Z3NqdU9oZ1BLMTRDVzVNNGcrMEEwQU1lSWxicGdtZ2hXbUJyQXgyOGNYUXB4dU5tR0tLdGVFd3ZpR3hsdUVnY000RERmQ016Qlc2UmlsSjN5bnVmbVFsQzZRMjFla1ZySFl2TUlJUTgvUFMwODYvdXRMMGwzeTdMMC9tKzFTNUd6K1JjVmkxY1REWTJONWNRaGZIT2tlU0RkMmpGTS9qbVMzc0ZWWng5SXovTkN5cndXU0M1Zi9XczQwSytvVytWSnNQa215U09CR0NabEhXMXl3MzFYenMxRStRSUdsaXlKSjVXdnhHYzJpNCtRTE1TTXY4OXBKZzVxQzErUXcrZVRiTzJwWDFyMmRyKy9NMFd2ZTU4Zi9EajBrYkpLdlZvMXIrQWM2NnJpQWZ5RFRuUHY1UjJuOGtwVjFYUnp1czIreHA3MTFVTExIdHZ4elBtbVZ6KzZCOWkyRGVCeE1SK2xaZk9Kc09UWDZlSXNVOWh2S2F1VmsyYUs4N3dyWll6eWMxZlRZTTBBVnZyTUFidlBhd3B3WUx5cXpFdEh6NzhJTXVucUNibG1DVHFsUnhrbFcrVEVWazgrS2ZBa2NYUW9qTzJBZk1WWmlFbEo4WC9HcnE1VFovWS92aDNRTWdrSllVYysvM3Y3TU9icCtTNUU3SGpRdUdsdmFVNmQxckV2UC93c0FBUC8vWm9DRDNBcmVBQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:50:13Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798689014"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: PRAWMDXJIE5NOPGPS7UXEY6YRJARWSG6O63WISJ5BIJ366NAPAVA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "639"
  uid: b98afa26-abcb-4612-85df-d5850e78b56a
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUMzT2p4cll3K2xjb25aemF5VDRlVzBMV1pPU3FxZThLeGtMSXNtYU1MRURFdVNsZUJxVG1FUUdTMGV6NTc3ZjZBVFFQeWZZOGNuTHJ5NjdLSGhtYWZxeTFlcjE3OWVkT29QdDI1NnB6ME8wM096MEZTZWVzNHdXUFllZnFjK2ZSMjhiSkg1WWRnVEN6cmM1VmgrMnliOS8wMkRmOTNuMjNmelhvWHZYZW5nL2Zkbi90L3ZyMjdVRHJuSFdBL3NvUExCdllDV3FLL29qTnJSY2xYaGgwcmpwaUVDYzZBSXdaK2hGczFEbnJ4SW1lcEhIbnFsTU1jZFlKd3NTR2orN3RRQStTbU5HM05wTkdscDdZRmhNR0lHUEN3TFNabmIyTnZUQmd1dWY5OHk0VFBqS0phek1KK29ReFhYMmJNRjdNUktrQnZOaTFyYXVINENGZ21JTnVNL1pUWWdmbzB5aU5YUWFCaUFsTjcrcmlvc2YrZXQ0OTc1NzNydnI5d1dCd2dmcUo0YWVqbU5FRFJyZDhML0RpWktzbjRSYU9LY09QenhqOHg4ZklEamc5WlBaZTRxTFpHSG9JMStycmdYWEc2QUNFZXp6YUd6TU1IajNuVFJqWnVLY2taRURvTUY1QXBybEpEZHRNQU9QWUNZUGIrbnJFRkFndFBud1RoY0F6TStaTlVMNWszb1RNdjlaeEdFUjY0cjcvZkc3cGlYNk8yejA4bkxzbStQSXY1ajlrMWVUei9kWkxiTG9IT0FmOEU3L1MwOFM5Z0pQYUJuWml4eGZiRU5nWFpmc2szTmpCSDZneno0N2YxMThrQ1hqZjYvck13d1BzbDJHTU1BMnNQMko3dS9OTSt3L2ROTU0wU1A2QVZFdC9lNkpWcEp0MFV3Z3pLUTBReUF1UUlpUmN6MGZjN1BxUEQ1STR2di9qdy9YOU5YOHZmcHkvVDdhcHplaUJ4U3hXYy82UFQ5ZVMrUEhESDR0ci91UDh3K0w5MjI3M25MbDM3WUF4WGR2Y1VHUVZVMFNVMkg0RTlNUm1NQUhUd0VPNENKSnQ2ajhFblM5bkhVUkVjUFA1ZHFKRGJNRGZaSTlpZEJwaG1FQ2lpanBuSFVMV25hc09JdXpHSGhvRkJaMkZXMHgvekhXUTJOdG82OFUyVThDSGVReTNqSzJiTHBuOEdTR2tkR3RiVE9KdXc5UngyNm14YzliUkkwOHU1ckZqNFNwQWFHNDZWMEVLd0ZrblgzemN1ZnF0V0VyeDhHTCs4ZjU2Y1o0OFFjYUQxOXVSQlRsZEtZT3VtWEd1NlM4ZFMrVTJLMVVDR3MvdERQOXBJQXJEZE1VdUhjdVhNNU1GTzhQamZyV3pVWHJIdXE0WjNLVnkrWHo0dU9CMm1zZDFkV0hwV0tSZlVaaUhLM1hhRlFWd0VDZGNiK1UvUlNickF1MURlTU43SThmMngwQVU1RXZZbnZTenQ5UjVLRTQwMTFLZXV1SWsrVlVVWE5mc2NabW1hSkhOanp5RG5VY2Z2WGM3MFJ1bHNqK09MVVUrekFJSkdQNDR0YTd4ZUxOZ0NqUVdIS3pKZENCTzluQSttZUdQTTN2eHdtLzQ2VzdGYnQ3T3N1RkNXbHJUWlU5YUtJdmgzWjBzaVNKYzYxMTRjNmZlT2l2bDBsa3BVcUlyZzhqc1M5bEtsWGFtaCtDZ3JGUTV0dmk5WS9SRngyQlh6bjJmQThabTZob1oxOWRWS1JRblVxZ3RPRytsdkhOVzdEQXhsSEdxOFh0bnBUekZSdDkwTEgvY015WjN5WW9kcHBvUGdwa3kzR3ZxMUxXRVlTWk9wSjBvUE8yMGpJdU1OWWFsM3BjOVRabDNEWjRMTlBYT3liOHpsUEZlbkVTdXR1aXhlRTY5blNuSVpLNjl2Y0UrUmF2K3hwa3BsNDdkajUwWjBGeGpJZ016RzZ3TmR1RHJpdlZ4cGZTQTJlZmNGYnRNRFgrY2FBdUk3MUZpWktOQUQrWTdJK0JjUzNDR2RqYUE5T1BPQW01bkNHQnR5L3RVRitieDQ4SjBIbm1Pak04VlkxcjlhV1FKUzBRSE01WGduTy9laUdYYnZ1bURycmJnWEV1Vndsay8rVlhrQjhwS2VlcHA2bTFLWUpTdVZMbXJqOUVjbkVlMXV6UDlZYXd0aG9oV1MzemovbWZCZEdjSVM5ak9zWVRoVmxNR2o2WXdqSFZsSG1ucTdiQXlsNG0wMDFrNVZmdFMxL2pRZmJvVnVvNDZDaDJSSHprcmY5Z3pmT25SWk9YTThzRmFrNGZ1aXAzdkxHWFFWZG1CYXlqeTRaTkt3NTN6akw2Y2F1UGhRVk9ucks3TWdjcU8xeXQyMkRNQzZSSEJWWjN2VjhvY21JZGVkZTcrZkdmNFdxUjFjYittTUY1cmkwRUs4U0pPZWtQZWlSYVdjdWxZZ2d0RWdhWVRLNEl3a1pZRDdtN3pORmE3MG1LeDFKWnFWeHJMMS9JSCtScDh1bC8zdW1ZZ0ExR0E5TWZkSzh2QkI3WEhqWmNiOEVrYUQrK2w1ZnpUL1VhNi8zUy8ydC95bDQ0c3VNRHd1TFV1eUdzOXErNTM4MER0NjRrRURKV0xJVDhSSi9QdVNwVjZac2E5WFNuTGhPQ05vcmtwTUFUWk5kbGxlay9CQWEvdC9mdk9sN01XaHZhSGE0UEkzc2JuU1FSS25tYjM0OTJOeHkzaHZFeFc3bG9DU0xYK0xZU05hL0Y0dnFZd3pqVEVuOUNhMjNuV0JQMExadDdvejFtL04rU0Q1TmZaZ3R0QVBtVDRTMGNzNkdrT3JJa1VHYjUxRUwxUjhxaDJid3ArdVE3eCtqYUV4d0FObU1FOE10aEx1QitlTEdYWVJYdnBMdnJWenJyT1ZCaHZ0TWtVbVAxYjUrTzZTKzlGUWtNRFZ4T2tURlBuQjhqWFRGOStzaFNRYWNwZE9SKy83RU5YYitrMkh1S0ZrMmxreVBPZTVtTitPc3RFdUJkdVZvcTBNWDM1WUI3d25FMVYzc0c5U2M4SnRXT0hxZUhMYTB0QTY0Tjd0WmpUUnlRZjhuV05Oa1dmR2VLWkR1VG5zd1VYYVY3THZ2VG43aDNjUzN6ZVZycGRkZ25kb3psSnNkbWJnMVYvQ3F3UG9XT2pQYlo4VytOdDY1WGFHeUlhN01lSktNZ1F2eEMrcnVFUGRwWXc3dXJLTUYxT3BrRHp3ZVZISXMvS2ZUWk9EWDhJYVRVeTJNR2Q2Y3UrcmpwMVhMWHh4YmRJVmxHOEtlZS9ORDNQZkRUbmVuOEhIZEdqZExLL25OZVpVUGI2OHFhNlQvWUZ2aENPSUQ4VTVOUVN3QnF2NWZJdGhJa0oxLzhoclBQNWdyWWdqMTNDTmp6M1RweU1lMFpmd25zUWZndDU2djNSYnpPRGZXck1RK1M1Z3RmZEtmTTE1SDlIY1RmcDNsUnhGdDdRZTVuSUhVckhnTHo3RXRJM3F5dHlYMU5GYW8rRFE2bDd6RE5OR1hjMTlUWVdCZUREUFc4dkxwMGJiMWpzTzAyUWZWMFpBSkdmNXV2cEdtd0NEREFGbGcrQXhjb1psdnU0dmE2c25Cc2FOMWlPTERSVml6VFZBcWJIdlJNRkNXaUV6MmtDV0Z2OEpvVzBpL2xoems5R2ppaElrWmFOUENTLzFXbXFxUkl3TTlFUkF5eDdsdVg2UEpHSC85SGpZcDZWMHkrRVAxd0xYc1BJbzJYWlRNWDl6ZFQyTlduS1lGUE9pd09HZjRkd2lQN09Ra2VHL05tWGRoWjdpWFFMeUZmUm1NTFloL3FWQ09XQzBIVXNaUkFad2J3TDlSZ1J5aUJobklyWDQweGozemwzM1R2SG5FeDdocitNQ2U5Tk5VWGVtRVNPR096MFQ2akRtTFNPcE02UmJLTDI1ZUZabnV3blFGTkhuc2ozR25zZnlpaVI1MEpOZVVwbXdUeWM5YWZBWkljOTA1K0RtVXIwbHZ2UTBWa1ptRkRXdzczSkR0Y2FQM0JOMzlxWmsrbE85d2FSa1EwUHRqSllRNzBNOGNMZzlxMDQ1akpMR1lCUEN0d2ZjekM3bHFCYzYycjNQWCtsUEIyME9xd2QrUGU3UDhVeDBnVzdGdnZPMFFYWk5TWlNLQXJEbmpYaGV0YmsxdEY4Q0VmWlhiSE9hYjFRU0NLSU54M3FwUXN1MXRWNTkzbFlGZU40RlA2emxUSUl0TVVveGZ1L2kvY2YyZjlReDlGVktjYnZrUnphRzBnbkdYazZzSmIzWFhCOUIybllIMGFhZ1B1VlZBMllZQXJndkZjc2lEWGxEc2tPVXdDS3BrNFBFRGNmUGFqblMrRktsZFpHZjVSQ1BxY0w0KzdNQjd0WmYvVzBVcDcydW5EOWhQUmRGcVJhenNzOElqT0U2QUQ1OWtxVndvL2VLSmdGdWQ2QmRObU5UdWhIT2J3TDcvaEIxMVk1OE9tKzZ5MTlHYjVmNjhvVFdQYmw5WXFWRHlhcjlReGVqTlRGNEFCcHgxSnZnKzhCaDN0aGZMQ3U1Y3owaHhsY3gwcmxJcG5TRi9JMXI5amhIdGtraUtjaGVtTnZsWEZzQ3E1N2k5YUtjRTNreEdYT2IvODAyV0c2Skh4K21oVnp4L0pJQUhnUDlPS0xtK3RSYWszQVhydnZEa1VhTDB2TmhYRFE4TnFoakRtc0ZBdE05eS9sRXk2QTlodVdEeHpVa1NFLzdHckt3RFVDNlREank3MXQ5S0hzZ3ZpK3c3cnJaTDZ6MU9sYVczQVIxQjExS0pNaGpXVGN6Ykk3L1BpOExrWnN1Z290anphRmZwcU4zbjVhY0ltbVRpRnRoNW9nQS9ONnZqTW5HMXFtRlhPOVFXMGc3eDU1T1k4UXZaRzM2c3NIU3hnbThMZWh5TWtLNGk4VGN6NlA0SUZsR1pRMzhwUElTK1g2ZzN5TkkyL0ZqdmRtWDQ2MWhWaCt3NCtjNmFSWWgxT2RMNTVMaFdZOFNGOXoxNXpNZTRhd1RGZnNrMnYycGNndWFHWUtMT0U2ZzNORmU0WVhIUkdRL3VIdm9PUi9zRTBKSzlndlpXOHNuOXlWTDhkby9jVzhCMnNEMHJNQUx2RWVMZnFONkRXMzBVc0pIeWdIYUJ3TkVrM3BRVmw0RUhrMzFTcjRHeHlNdnB5dDJHVjFidXF0ZHdOMUtUWDVWUlFnL2U2aC9NeGhtSlk0NGpKTkhmZDBkUXBwczRtVCsxNWE2bUR5QWNsSDFHZWhSNkk5WUFuREc3alBubHRqZFU5d3JvbDBOclFmb0I3anczMW1ac055SHI2MXM0VGUzc2o5QnY0UTZqSXB0UE56dllmeTJTRFpLUXFEblNoQUc3eXdMVktSRDNjbGpLRWVBaUFjdlZLSHpQRk4yUjRVelVIYlExY0dhMk1pYitqdmFOcVlJUjFIeXd5MmgyRlJyaC9PMVlVd3VEbEYrOFVlMmpnM05SL1BVZnJLUkhxZWFYVWZ3SDJIN09hTml2ZjVRVlB2S3VzU2kvRXJld2J4Q3NqUGE3d05ydU1FL2MxN1psL2FHV2p2d25HNXZhN010eFdhNEtkNWUwL2twelJ0M2E2VUtURGcvdk43d0ZDbXdBeHVzWDJXMDFiN25BcmFhcmVKVFQzU0RROTRpV2ZINTVudVZ3MWp2T0VxUnNwNHYxS21rWUVFQXpUR3BzQlVaV0QyNzRnaFVSTk91Yk5EdlUyaGNta0VVbVlwM1ZSWDN1MnM5ZGcxSmx5NHVyKyt5WVh6SGRXL0xSZDkzeGlLM0YwcGttc0oxOGd3S1lRcXBiRHl3WHl2S2Jmb2ZYMmVIejNPT0tVSVFjQkJKWjFpNnNCazM2VVFNU3NmQ2pkdStMallPNXJxZHFIU3ZWTDJpY25LYTlPWHUyYWYydkJ5d3lnNTRvd3dYUTlZV3p0b0EzcEpFVG5nMFE1N1J2b1ViWXVkVEx3NTdUdXpib0dJUkN2Q3UxdWtPR3hoTFh6b09vWWlaeG9yZjdKOE9jdTljY1dPR2VkektpVlAzVXE1RWFSbzFiODdZcTFjUmplTFl4YkdDRnAyNDVVeUQ4WEpQSVlXSXZMMFpsd0VkNnJSdDFKeFhIcVFaangzTUpDVk1PNktRaTh5Ky9QSThFMUhLaEhvTEhNRVp0eUg1VWFDRmlEVy9Ibk9YeWtnSmg3WHRkR2ZnbnpNbWthUmE3MGJrMzJLNEM2SGVESUVjRUJTbHgxbW1IUElCNE40VFdhTGJzTDc0NzB1Rjl6M0xlMzVNclBCMjVVaXB4YTBlaFoxTFM3YTZzcGc4OUhqbHByU2c1cGpWN3VMb0lSd05hZ0IzaU5MQlhHTmoxN0ZjNVpBQXAvbWNDTVdPdTFCSko2TnpYSFBXdFZTTi9zY1dHSExhTDlTcDFDeVFyZ2VQanJZMnpsYmNML21telNub3hsZlNsTzQyZUVhTmFTRmpoeVI3NVpXdnBDa0VKK2w1TnBES3lhMjREdGU5SkRtWGh0anBjelhVUE84ZzVibVpMcURFckg4WnZycjQyS0sxaXp5bzBTY0pEbU1tdDZHeVcyY2E2T1FhYWl0ODVPQUtUenRiS1VIaUliS29yMTNIenBLcjFlT0krUmVpOUxqUjk0NXhSZ0VYdWcvS0pXaFJla1RyMGNMenZLMkszKzRzeWJ6cnVtUDk1VSsrTnlUQmFCbTE5T0VvNTdIRGNTcEFTVzlJS2NXUDNxNnpUMXBWRjhyZHZ4QlU2ZmRrajRhbnB6MWFqa0habkRuUFBKSXd5WmVlZEZyZW5meWZqbXNGYkdncTdmeG1kcGFNUytUZG9veVRnd2VXMDdVdkM5YjI1Y00yS0VzNDdlNEhWZDRaVFQxdW9ReFA4VjczU3ZoUVBneDJuZkVHa0JXc3NoUE9VdVZRa2taQkxveUFQZktzR2NFZDFCcXp5d29uZjBCc0FUNWNLZktYZjFhVGpVbzRKYkVPd2sxNVUzU2d4cW00Y045TTYvMHRVVFJDTmdtVXVYcjRWUzZycjYvSXdJTWF0YUwzR3Jzam51VzRJNE4zNG9NWDE0Zzc1bzM4cFk0VWpGb3JLbU5QbWpMdmxnejkwNmNTSm11ZENGK1UvZ01lY0kvM0pVNG5SQk5ZMExUS1lheDZZOVRqVjA2VStKcG9QbGp6bitYZldsbitrampHZHNUQ2NMT05jYkVjOHVMOVhGS250dVhmYzBIbHpOK3RORjhBQXpoanNoSkxIdVd2dXhxa3czc043ZHE0ZTk1YnFFU2EreGdzdU1ndDZqeXZYN0VhdDlnaTRobytieDBzQlFOZTN3cCtxNHJRYTFLUTBaNGU3SGZ1SnkzbzMxV2pGTysvM3BMWFpFR29nZXNXWURtN091S0hHT0Z4cXppejIvQjZjbG4yQ3VXODU4Vmp2SytMWG5jRkpqQzhLQ3IwczRNTm0vcFBXcXAwN2lGcCtTNnpBZGRHR2NXUDhnMHhVS1JVbnNCNlJBcGhKSHB5eHVSbjU1cUc5R1dtL1loZHN5SjdFRzYwNDlHYjdDdWREVEM3RFU5M1BsYWFGcVp0bmhiOCtnMzhVZ2Y3YWNlQlpyeWczeHRoY2VybGFkT2Nwa3RmeVJ5N1FWd2ZRSXJkUTd1ajg2Sll5a3ZHenNuVVV5TDhHaFprQk5UZUhJdEFjcTMvVTJGOS9KM3FlU0RHTUpBWW1YSUszUExsYzFobzdIREx0UjVNRnpiK011S3N2cWZVNmFkVk45YXJmYkxaT29hdmdVZ085UFVUU3p5MHFQNElSeWVkb3JUem5iZ1l6VVRia2w1SVBKdXp2N1hCdHZiRyt3QUVMWlBRSXgrYncxLzJEY0E1VnppcCs2S25RT3pQLzlnc0lPdTZRK1JZNlN3ajVaRllCZUtaazhUNUwwaERBY0dVZ1hSOTU3QkRyczRhV0RrMFdveVZoMndFK05td21XNk11aHFsR09tQ0ZaNThnR3BHTUpUcEFsd25aamtWd3Vpdml5SXVrd1NEYWp4OHEyTkFxUlFqWjhLQ2JBWG00b1RTbE9lRGhveGdvMytIVGJTbTNEYjB1SVJ3YUEvMzZFMXEvaGZZcG9zNWV1OWQxTWJROHhWYzk3ZG16NUlMV0ZWT200SzgrTVNRTE1BT3hPeEt2a3g0M29tdTNTcTVzamVnV1BQZUE3YWVzaUJRbzlOYUNhcTBrUFZzZE0wVVViNzJmbzZ2ZVhSK0lqVmxBR1d2Yk9DN1lVZVdDbURBNFN6cnQ3bXNBM01yTnh5TlRPakR0TVRTU2xsd1BoR2VJcWdYUzU2b2lPdVIrbnQ0bkl2ZW0zSk9QVTFIcWVsL0ZzcXdTZXhJRjZGS1dTYmlUbVJCaWlJd3lOSExHYTFaVnNTakN1RGJUT2VDK0M2cGtnMHQ3QzdFK3pVcWpoeVhzb3E4dlNvWTg0TzdGMThMcE1DeW5ESSs1d2JZUUJlR3NVOVpsdVJ6VnlQYkxDVXZVZEhlbzg3UTE2ZWpkUGc5OGQxd2p3eWRsbmp6MkliMEpQWm9uc2pabHdSWGNkek1CT2p6d0hUSDNlUmwxSVlRbUtQREkvckdsbWUrWVM4OXBnNHh0Q2UwS0lWSzNONWhzeU01MXhqTXQraFRDWW83NVFocXkyNHdDU2V1cFdpZFRWVlJCbFdkRVJ4NXB5RTYzM0QvaHU5eUo0dW5uOTdOTC9NY2pEOGVXd3BFaDFWM21xS2pEWnR6ZWJKRU41OHFQTVBFelR2RnBqSk9PTDlGbTVvcUp2elhqZVpuYWF6RDRSbTVpdDE5Q0tuRysxRUs2S2h5T2FpOXN1MzBLWmZqayt5cmdZejMxMGJIMExuY1VUYmFBTUI2eGlEaWFiZU9hS3ZSWVlnSDJac3kvd1dnM0RGN3N2c0ZqaW1NSWdNWDRMQzNKblRubnRzb3o2WGZZTG92cTczVyt2U3NabmJPcnpmQTVZd1JsbHZTRzhXam1TbEhJSGg5TWZSMkthZHhrcjRyOWpyZE5YUGZRR2NOMTlENFhPTFBmczB6bDdrZVk3MHJSMGtwOTJmQjZTcnRib3lhTjBLc1NiZjlJZkpJcGp2REpKVTFVQkhvYkpDTkVZdVpHTm1JQ2VOWUxGUEFxV1VPL0ZGYUJzZEkvc2Y1MUpET2t5WnNQVVdxdEtXSXJlNXVpcUJxcE91T0V3cU9PamE3a1lxZ2lJenlxMUF6NjlJa0tCY1kwWGcvWlNKU1puZVZETGVUV2tpWVpkZTA5M3pyTHZyV2JjUjdRNjlGOGFlcHV3Slc2Y0NVbTBCenVOdXJreFRFVnNHMm5VbCtJajdoYnE0UDNjdGZoVG1MaEhUSCs1d2tIVSt3QUhWY1ErYTlpaUlxc3BkSFFXQTVyMlZQeDNvQW5FVCtRQ0paRjJGWnY2bU5kbnF5RHpndnVrYTNlaUFFZ3lyYzk5QUV4RWxxb0F5eVFVRm1KRExyQXlxRmNIQmFzRHFRRXc3NU00eGc0MGpib2FaS2JpdTRZbjBITkdla2dRNTFrZ1NYWjdzVzV2UHdXVGZFYmpoQktqY2J0RFYrY0ZTWkJTd2JrM3lMdXdDeU9hSmpvcG9ZZGl0MHdCMjQrTjRFWExmbzJCdU5RWUc3WlNaRC9mZk5OWVVSTHV4S01nSG94WUhFbmx1WjZuUzNsS2xZZysvelBWVzJFcTBlSVEyNEwybXpETk5sWEkzM3h5SmZsNk1Ub3V5RnY3QmpqTzBGN0s5ODdWOGNsYTZyTXB3eEJLa1psOXlEYnozNnk2clVyVmFES3BKVnJtTHdwOFBWSjRLZ2NoN0hDc3M1bXNoZkduc3NGdU1lVjlUQlpBYS93SytoVng0UjlTR2ZrbmZ6N3NxN3ZLQWJvdTdiSFRNRlFKNVBNVFJDL3YvQWFFakNsZC9zWHdyY1NkUGdiWStudUFwUWp1YUhhTDFTZjQ0TWlaeWh2a25sSFBMVTdJeWwzc0Y3eTdka29WTkRjd1hKb3RVK0FRZEhpcmRzOFFmZ0h3Z3ROc1d5NytsbGhsc3R5SzM4dVJGQ2JtdXBZV21yQ3J2VzVMZGtGdVBtbS9sL1hFNU5Lb2xmOUh5REx2bEcrb2k5UzA2c0FIUVlZbTNJaitJRUgvWTE5ZE4vQ0QxMEpkUWdXTk5qc3NDMU5tcUliQ2hwL3Z5MnJyV0lrMTUyaXg5MllmcmJsR3Q0MkpOdEV4YjdOdm4yeittaG00TjNmd2hTaWlkS1lQYkwzMlpFSmhNK2lRT21qcXg4ZE1EWWZTQU1QcUV4Q2FSSTlGU3BWQWpzU0JES1oyRzFLa1VyKzVveXpPOFVSeEtJVDZOL3EySEVPWlhZbEdWL2xFV04rN3ZUNnN2N1hSRldoL3I2MmdiZGJvemhFSWgyRFhnZzdLUnBNeGduMkpvdzlNeG5ESURyV25mb3ZnTnNobkZ1bTJKSEt5R0lHZFFDYXgvaDlkTUU0MVl5YzVlNVRGazRRbVkzb0MyODJzeHpzRWk5NlBQTm5SL200cGlOVk9SclY1ajNGTnZwZHppazBqQ01OUFZ5RVhLbGpmWWZwemNrZ1FaT2pIbXFXZjJKV0FDZEJycFpRa3gzK0RYTVFPb2tPRjRhU2xVQitCWWRsYmxORkpXeE5JU1VSanY5YVdWR1gxNWJ4NUNSK2xqQmM3MFhzckllaGFKUjBBbEZvOEhCY0E0cVRQRDhuM05oNUF6YWN1WHN4WEt1azV3cGpQUDlWZXF0TmJIU05BMEdObHNnUmp3eFBTSFBYTUN2NHM5RVpReGwxenhSZXRpSzNzNEZpY0YzUldudk14ZS9xMEdUSCtLbEV5cytPK2hRdFpkc2E3VlBtN2ltaFB1a0svRHBQZ0k3S01hTEpoYlZQekd3M05EZkNZV0o1WnJDZk1ROTlORmlwL1VuKzRzbFVQOUhNMGs3cld2R2VjbnRQQzJhZ3pwVlhNUXZla3hmT2MrbzJTbGxyQ2djQnBvNmwxTWVHb3h6Z3dwQ05KYTU5RkpCMmhrUU1XVStHOWxQRmJHZmNLblY4bkpqd1huUTE1azlLMERVdXl6QWVUem5pSEltMHBlVVo0ZlJQRWJsRVBrY1d1b0VCa2Uxek41enRVQ25OR01UNWpoUENGZHZZVTg3a0NNaVBRSTNrRVJEK2Q3dVV3NFFFWDhHQzJVU1duU0RyNmI4VnpaeDRURTFGdHB4QUxvOUdtRkhwMVluSEE1SElsQktFTkZ0M29peTYvQ0NPS2ZnakdsR01POTNPcUR6RmIrZUQxRC9reDNaL3JnTFRtRmxPb0g5NUFiSG9WajVub2VXK29jS253b3orRU9HZlVnMWZZdjl0MlMvSTltWGh3NnhjSG4yYXFsSVhXTDVSVTZ0VVFySlpoMlJ5L2g1NVRDVXAzL3JIV2UwcEFQb0tFZmdWVmZRcmhGKzYwbUs3OGJUTWV2a3lzdHVXTXZQSDNhT1BIMTFiaXdvQ0dGRElvMk9VUDRsekRmbVNqZWpVNE5wTG95Yk9jdldESEdoc2VZNG5OWnFSQTNlVTNPTC9ib3BCemFMd0k1d1NNZk05aGVKL2RSTHRCeUN0Y2VHYjc1L3l2OGZKZTlndWt5YmpWSUo5Q29sTEhCTUNsMWdxcitocDB4N2NvL0ttenhabXZ2UEh0dnQ0WUV2eUdGZGtyYlBvdlIyMCtMU2tyRzZjUHlkOTh0YkVVZnNFMlBwMzZXaDNDTitvSHE3eE5tK2l0WmZFSU9leWJVWWM4WGtmS1UvOTlnK3lQUDdJTUR0Rk0vSXZnNENWSlZGQXNmMGd1cVpFNVVoVitwMEZJdGgrU08yaTdKcjRVcWpBOTl4VzArblBMd05rMnpoYTkrVFE0Y1VvVWdyRU5lN0lDb1BCbmVCNmFqcTlKQlU1NzhVbFZhT3RoM3pXRWE0bEhvbDRSOVlUL1RuZEcvcTlBa05EVTBSVHFnd3lxVGVkZUE3QnlhVkd3Q0RPL3loc1EyanU4SHFNcTBoU3Zid3JZRmZLU3FxYWUyaGJKK1ArdnNkSkRhY2VmcWMwY1BnakRSRXk4TVBtM3RSKzhwTHdWekhpZjZSay9zN2JrWitwMnpEbjNLQW42M3RmOU03VGpwWEQzcUlMYS9uSFZ3N1paNVh2VUZ0akczdHA3WW5hdGttOXBueldKUStLTmtHd0pnYi9OU05PVGpUdWVzUXlydWpIREJIZkpwV2ZIbEMyWnpIMnhnbyttakNrS2RxdzU2WUhmT09uYU1LazNaZ1c0QTI4TFQrSExXd1ZWbytMd1dUcVgrRFg3WE9ldHNiY2VMazIyR1o3SzFnYTNIOXB4cVdpdVEwenZ2ZG9xKzVSeTZ4Uk1NYXJxV0RYNWVwSExRMEw3WTlRdzcwZnVkczg3R0M2eWkvbFRuck9QYnZtRnZTZGNGdUdhNllZUE9WYWZTQ2JXVU9FeTNwbDBNR2tQWTVvL01ORTVDSDgwZFNoS0pDQklhZlRtRzhicmhRaXhyYThjeGhvMmVKdTRuUFhFN1Y1MnlMaE1pR042R0VNYndnN2kwcllJNjRzN1ZiNytmZGJZaHFOY0hpMTE5U3pXRXEwSlBPbCsrbkhWaTA3VjlKTmlRODA3Y21PdzgxSlNlSzY1RFIvVGRyalVadloxbFErUzBuNm56dFM3SXlXb3gySm0rdWRNbVUxY0w3cExiRCthdStDNFRZNlJMQmRMQUZKWWVaR1M1VTFQMFVFNmd0MUtrL0JTdGE0eTVET1dCQkJMeVVYMzBPSHpLZVlIYjBwVW5rQzFJZkJXaVI1M09JNGxPbFdkRmdFZU1jV0plUTdCNk0zN2tJYUd4eFBvWnF1cFE1RWJ2OHpNYTZQdVZ5cmtySDhSdzNuQ2VNN1NPUVdyMEpaY0V4TWpKTTlTKzlCT2lmaXI2dWFmbWE1dE1FZk8wQkFEbitWYWN4TVFabXNmaDZXY25ZWXJmKytOTm52TzdVcDd1VEIvbE9hRERUaENmbWorT1RYWVpsdzdsYVJud2hXT05ZNitzdG9IV1FWVnpRSC9qQ2cwSXpyaXlTU1Y0dU1CdGpnUVc4M1dUdFRUdy9tdkYwVjFXSUVIdjZMV2JmU25UbFVHQTU4RzVGckpsTDlFNzFYTkRheUx0emNNN1NMZW1PcjdkM3R5LzI0aEJONjcybitkcUlCaDdLRGQ2SWI1RmVlRVRxRnViQ01kUWgwZVZuenowenA1TzlnblU0V2ZMNlZqcWdvL2k5WHk4Qk5KVTJvQVBkN0kwUnU4V1hlK1JYaXRQQXJXNHV0RHIxZ1BpUkIwLzlkVkZITTU2eGUvb3hydHJqSUVyRnIxdVBVcldUVW1mVFJpMTQvaDEvYlBYaWIwZUpSL2xicWhrUFhlbWh2dlpQYkRzd3lpZXI4ZEQ2bjMwS1d0Yms0ek80MVFybTJCNnRyTXBPbjJQZWRVNE0vMHgyYmVncXltOVpwdGczalZSd0JEUjZYNmxTaWdISDcwREEyTzE2TDI5NWJzRGRlRWFNeVdmVisvWFczN1AzcW85NnYzbVlzcFA2WUJPN3RzYXpralFzY0diNEZ5S0FNbUlodDhPMi9OM1h2SHQ2M2drR1kvS2cxK0hqcEpOcWR4M3RGNXN5eUVhSzJ4UGpETWZLcGJqZzdaRUN1THI5aWxkOGV4VjhMNE1iNFRoV2xlZjhIN05Ocy9zVnp5M2szdkg3MFhHNWdrWXZnWDUxVnZ4dzNoSXdSVHgxY0tmZkhTdTAvbzN0Yno0SDB6L0w2R3BVcmE5VGo0OHkzUHBtRS9MKytmcDlpdmxFTm5yUitVaDNiZTdNL3QzMzBnSFpJK1JjMnd2cHdVQ2c2YVJmNVFtYXZ3c2gwOVBFd0F3L0RrNE5YWXQ4RnY1dThFbisvTmRqY2U4akNZd2pidWFJRVZJai9ISDhiS09CMkxFTjJEeEhEM2h2aU96UCs5QnZlZUh5SEU4Um43ZThKVmpTTyt3dk83eDB0S2EzbnZjQjBtZUxoZExiWHJYSFM4bExNdVRZMk5DWG91U3JKUnhXVldNL3hiKzBFMUxHUk0xNUUwckxVSmRhek9QVndwSW51Ry9pYTRNYmpWbEVHQWRaUFRVVHB2RVg5cjlqbjBHMEFEbjhqMU53OFkxZzZsTDVCTU95bWVuNFdjb0lMMFg1RlRyU3lHY3o2M2FhNFVMaWx1cFU3RHFTL0p5QTc2SHZ0QmNhejJoWWxKSlRxdkxFV0N5Ny82ZVBCWEtjRlRCeFowYWdRUjFkOWQ0SlIzZmpHTWsxMjU2U1dpb2MrdW1UWjk4NlY0TlhnVlhVbVZOV3Q0MzV4ekI5V2lvU2htUkN6NUlMS1VMeDJOdnFYNXp1VnZTNzdSWnZlMkg2M0JOZmlyNmVUeWhzVGJQWUlkUWIwdkZvTmZVRlZyOStYKzlQVWx5TVdMQ0wxMUxlS1YrK1JLOXIyRXpKWVdlZFRPT2s0S1BxdkYrOW1IMTlDaFQ3OXR0d3hmQS9DVHRIRXRnSlRpVlUweURuQ0Z1U0d3SXcraVRHWERoU3JuMFZMV1lFejRFOTlmYkQyWHNGdER3bWU3cmRHRFRiUnQ4ZHJvejJDY0ExMVFtUVpacnF4ZGwrVit4azlSeFQxUG4zUmVzczJ6NzJuVzIrNHArdks1QTVhTlY5eFk5ZDVKZ3g0djArbCtyRXpaOWRkVTRKMW9UeWQzSy9VUjU4bTNjWHRsb2FsWDZQeTNMeXVwcXArVTRNQUk1SWJoZlcrcThhN0JkN004cks2bkZqY1IxVU5jenBtV0ZzUitsZDdmSzZwZjBXK0dyQTV5QWU5dmtQZjZ3YitDcWN3Z3VrTmNiL2VtQitBaXdiUlBjMHJ6bzIrYitVbDJudHYvc0paWmhCYThwOGRjejJXTCtBY21ST1RMZjUrWFpEOWNQS1ZuUit2ZWtMb2VxKytlVk10Q2U5YnJiV1EvLzI3UWZwaWhROW8zNnZWZm1HdjNWTXJybDBNMXIxM0xLMTFMejJmL2x2RE5veTIzZDEzSlVYOHNmRzBIaGI4TFp6Qy9rMFovUCtYRXJnZHlYK0R3bVRSbXFzVSs3bFQ5dTRybkFBZjcrOFM3Q0ZkL1BPbzhlcUY1bGdSNWMxQzVaT1hkTktzZER6RWpoOXp3VUpBejkvREtKV1o3YW5ORVhJT3h4Y2QweGJqUHQzenI0ekZZbHJweUsxOWVPSWNndXlsbklSbHRSNktFME9nMWRBakVZaU1JODFKV25UU1VXdjdpODRiMWI1NzZTU29zTEk1WmxZN2c4SmZ3Z0N1N09FTzRjZko1bTc1anNPMVFVMVY1dzRVclZBQzcwbUt1Y0hCM1dHc3c4anJNbUVpb1FiUGp2SEtNdmhab3FsbkFnUlZaUmlDampJb3UvdkJFejdtQ3J0N3RxcXUrN1A4V0p0YlBRV3FDSjhLNjRrTUlRaG11a0FwUnJjQTFjbk5LdHJ4c1ZHdWR4SHNTc21rcTd1OGxFeDg2NGVsak8rYlNBWXExUTM3R2FvWXczbUp6bFBZUUwzRGFRdlBMK2I3SWhYa09STnMvOUtncHoxeFRHbnE0OFJYZzdqWWJRbklFbWpNYWYvbjdHSnV5cFBvb0MzbWhPVTdCUzdwRDZrVitjSW9JdUpPSDlTcFZDa1JlM3MvNThZR2JEUE4xL3AvZFhPMnNpcDlyaUJBeU85aHRDbktIU1VhTFF3eW5JNkx3b1N1bkh0U2dtK0d5ZmpndHpaOXFpU1BQYzVFZnRMWCs0MVJZY3FWOXltL0w0OGc1SDlPSWR4aGZLV2ZIRVNkeW91eWgrNkpMd3hIaHpaSzM0b280c1BQVjlZVTZTRUlaTDFNcWVLVWpGOHp5OWw0UXNlNXJ3emxNWDNKQ2VMODVER1ZhT1JuelhzZXRyeExEWm9Ub2pMQ3Jxdkx2eHZvV2UwWE9DbzJWamZRZ2YvZnlZKzdzL3Y0azJrUWpLK1FmZUIzUWFIV2F2NUJpM0V5WisxRHhEYzlCVXFRdGxESzZkTmtwTllaeEJSZ2x0SFRNYlVPK0xDdjZKeUwvN1V4elB0N282Y25SbHdLNlVwMGpMR2V3aFJEVWVOSFdhR1gzUjBRVVpFbTNmNktPYVZnZExHTzVGUVdZMWRUb1E4ME9xZkxWNmY3MXlMVDVyUXAvWGdXTnplMDI1YTMyZjF6U2JCVlNGM3VDV3FuWmJyYU9KL1NKNC9WVCtKcDNzUjlwU2hWNG1VNkN4OHVXOWd2SktUOFFzbS9JNFQyUnFGQW5LaXg5TjVzRGlSeHVUVFNKendnR3RuS09IYjRUQk5RUjA5Ullma2hXdUhlbDZjQzhLUlBmaTNkam9XOEQwNTY3SkxxR2c2Mko4N2lHc0FsMlZEcVJhZjJpclhLZ3BnOE9NNTFJajR6WkdYenJjMUtwWFU0V0RBbndZV2s3TE5ZelkyK3c3ckVNWXBzZzNDQVdiY3VuTTE2VHdqajllNDdrZm5STTZKRWo2M1ZDSDBvL2NyRUVWMHVGSHpuVDhEdEdRaVE1L1NnZWRCWHNUTWxleVBxaGZVcmRWa0tKQjR5NVdSRkRTSGJudDQ4NlJ5ZTBRRmYycVVyT1YxT0NqaWxhMXp2dFluUDNiNTE3bWcxU1MvRnBoZXhLblZBWDJmQTJoaHViaG90dXFaa2gvNWNBSzRvMCtrNFhyeTBidEJiZGFiOW1vemUxRXRmckZhS01MNDBNRjMrZ2NINjVwVzliZHpZdU9EU3FIVTJkKzdmQTlOYTZ1clBCZTQ5MXdwYzVubXJweFp0U2gzSkxwZzUwQnBBajJZd25qeEVTSHYwL2lEZlpINTBJNU40SUZZVXpnU1IvS0hua0dLbnp3ZERnR3F5bFZ5N1N0R01MTmdzTzNRNzJrYUZZak43NlNBRXg4MmozWGZGbE5ucVRrQTczeTBDK3BYNElUUGZPemh6VFBxTXNkdE9meXc5bW9ybkJaeUt1aWFMc1dEeFZqZE1nLzFsVU5LZXVsekxFT2tGK2F0Y1JXcUhnYkhnZnNDWWZPYWxvOGQwMkVPYVY4VnhYcVFya1F4aHVqejNVaEw4QnpxY3Exc3RZbTVudVFCbFpJamcwMkl1OXVOUlVjNlBON055L2xaMGNTdWw5MDg0YmZja2ozN2tYSjZwdFNQcllmUEMrU2xpczAyUllMcWQ4bWhYazZ2WGF0cFFBRlhiQ0NuSVZvdVJrRzJxMG5EK0dYKzdhOFBlK3RlRTM2ZHNKR0lSVHFvUHphWUFlcHBzeTc1UUh3OGx4cGM5MERzT3BMVVZuTWc4dlA4bloxWmU2U0c3aHdUZFB5UmdKS0J4czAyM3MwL05zVHByOGJqZVExWDR0NnVkaG9PVjZjQUozWktlWXdVeEwydWNNTk5NN2I2aWZsQnlRcVB2eWdxQnRjRmk1b0tXaGYrSFhVMjlxaGRIU3o0SXZHeGpjVzBuQ2x6OStpMnhGb2ZEV0x0Q3hHM24xL3V0ZUZjVXJYL0QxWjFJTXRjMkxwRzQzeWZscHVSenVZZ3J6R3VLalFYUXVmcmE2NXVBbXVvQ3QwSUFUQ01WcXhZNXJPRzdlWVdPaG1KYmxiZ1ptWDg0bTZiR3IyVzc4dGdUNC9wZmRYcURDRnJYS1FacllXV2h0MVU5TWtvZXFoanJ4YmIxcmlCc2tOSzdJRWQyZXBkL2dNSlZ4elQ0dE1GbUREYTdLSlR6dVd1RlNETXNSRHQrTWRSQUZBTzhMWElhOFd3RnRORll0Yk9naGY4SFhGaFBOQ1o1a2hQY2crT09qNTVRbHdUUUxZYUlLY1ByYmVJdFYxWmxubzNDMHFoYUh1VWY1Ykg4MEhGWUF5K2pMUy93MWloMmlvQ01jdHVUbXlVdXpsWUZUa1grMzd5dUVPQzZDYS9mNDdxSU5IaGlCbG1sSzdoWVNYY0JGVkQ5WGNic2d1aUV2ZEgwYUdOL0ptdk5oNk8ySk5Ic1lpTHpWMVFsUU10dlZXRmlnbkNsMXNDdlhwaWt5aDVWTmhOOEo5dEVhSGRpaTlVUFN4OCsrKzBLMEttcTdzajVZQ1ZQbmNvd2J0bnJoL29MSVBBbHpibk5qWDdYWHF2cUV3MmtKQmRhalRrM1VwSzdmS1ZmbGJmdkZHclE0N3lwOUIvTkN2RlZiQ1BLTnl1MXRlUU9RMGo3TWdyTHB3NzZKaVp3dVJMdEt6dS9FNFRoUUd3Q3B1K2JsekRGVStXT1IyWEVTcjVJNEJmSnZ1ZGJzOWxqdE9mVGsyV09UWDZCb1pkekRZSGpEWUFSQUZPVGJaSmJXWG45VWZ5aHVJOHBzMkp5alh4VDllRU9vZE1EUDRYMjlyZVU5SDJ5aUhzUVhiS1llNWhkdUtMOUNsWG1rTFYrUVh2cm1wOGwxL3ZoTjVsK2hqbUlaRmY0N3F3UmMzTk5FM3cvTFQva3FkcGpodU1kbzA3MzFvM01CVXlpcXFIM1NZajlETkNUbzlRRmxZNnFEZ1lMQ0l2b1NWQW1LTDRBVFJFOUl2Sy82Z3Q4MTdJQWh2SE5XS0E3VWV3bHUyRnNYVDJjSE9ZZ2ZMWmxHam9pZ1JxUjgvUURjdkhpbXMxeWc2WGU5SENxWTc0ejZrYzdGSURGY1NVUDM0Y1Y2NHFXbkRVWVhCV2cvbXRSYm95ZmFWZmJSazVSamRUdDBYY3ozdlFNbW1laEZCU3FmUGFhaThjNlcrL2xweDdlOVdsQWphV21ZMlpHOFgrK0syUVlrZTY4ZXN2WGJ2QWwxOGFZeHZKdXptOGMxOW81QmlYVjlyMlU5dHRlRlAzdXhYMHhWYmRRL3FCbFZxUDlmOHBzVXRiTlM5RzdSZm9TenVqczhxVldvcUZma09rQlkyK0E0Q1ZLT0lIQWllSG1yak9SU1BDaEgrcnFIT01VMVdxRTdPWFFSdGFFalhDL1VXeVhTVEYzTmZ5aWFmQXk1WWptOFZvK1kvcElvOTBzOURVd0JyUGN0OU1YZk9GSjFiWDBZb3dNRG04eWQ1dXRqWHhSYjNQQ0U5c0FkcHBsdmVabGVGTy9JSjBuaXArSnFrTXErbHhHMVJpSytwQzFpdTZROGl3NGQ2Sjc2Qk5KZVZ1akRHaDNXRjRuYXlaMzFxeldBQ09XSjVKSnJ3N2sva0ZVSW5XcVNEZUYzY3h3YWw3Sks2THhMdWtoaGxGUW55cGxhQ0xFYlNlMXhHQUhDRlh3NUppWm5mMkRHcGVEM2RXWUtEYi9GUUJnZGNycENFV0VrSmQ4MEhzYmFvUnhtSzZraXRrWSs4MUZ6TDNZLzVPN3EwNW5xbGNnZExlYXA3Zkl0N1Yydjl0MmkweER1WWN3VzhxemE2VXRsVjVWM28wUHFkb0xEZ1JpczAvdkhHVUVBS2R5S3U1ajA5MEhlaVl5dkJSVGR0NWJjMzNmZXRGSGsvS3lYdFNibE5vcUhqdTBUSFhaRjNON3BpT2lLK3lnM3VWaWp0OEYxM1pHZlBhcDVKWExGbWcyNFd3MlZCeWJ5OWtXZVFzVVV2djdYbnN1WXRSbjAyUEtoaS9VWVo3SG5Hc09LbnNzbmljcU1vSXg5ekZWeTFoNi9zMWtqa0J6anpwdEYvR2VtWkNsaXE1TnB3ZVZmeXNsRldzcndHQVhuTUVjY3A4V2hDemFsU1lnRGZ1Slp6Ukl3N1ZDSzJGWVoxai93bzUwYjQxcDYrbUY4LzRLMFVLZEdWUzYrY3c2WjhsMWNxODNxdUp2UWlBMm1WdUFMY3phSldFcGJpMHZuM21pSkZGbDkrZ3kwZk9UUDhjV1l2eUh0aGlEa2psYm5XakhaQldpKzRFWVhIM0FxOExkYlhFa0ZvZzNjbFFsRllBN24wNFYxOGZ5UTFab0ZiM25YTkNjWmpMakVvS1ZEUVdpdHQ4bVZsRmtzWlJPWmkwNkJYcllYR3FsR0FTMnBQRlhUY2RpVkpzYTRxUEJ2U0hWb3gxVHRvYTFiWlBidHFqWjZlNEZucHlXZ1U1ZFd1UklLcVVSTE05eWY0YnN6eTZnM001N0RIbTVTbWJpM2xYQjJUa3BRVmkvV0ZlN1JhU2dWZk8wT1h3QzI5ZkpWMTlvRHBXMERqMGI0T01FMDFZVnRZQ2MvU2J1a2wwRmw1TU9OSEc2TDlVYkNzUm9GcTNzOVdXTGJ4ek1vOXF1VTY4aXRnb0lZZWFnSUl5TlVxcUhvY3REYVFKcUpPQTAyQjlDN2wxOUZVZUVYWmxsejlndEl1Z0svNWNvWXFGNVozU084TXIzckwwN1IvNjFUVGx2YU8yWmZYT3JwMVl1VFZTbjlFemV0MTZscFZHeitnWVRiL3BIbWxwVXh1emR5Y2lvcUpmT1BlNlZNYUw1cnZyREV1NW5OdDlGS256WUovRVUrVjFvaTBsbm9JeGF1OEcrOVl4TFd0ZmFYaUo3N0JTM2hDVVVneFNISWRaVmg2Y2FGYzZrSDVJYlJWVWlWd3B5cXowaEV1K2g3ZGdzZFJkRTNkUGtwT21sQ1I3Rm81YXJFQnc1dEZHWEV1KzJub2l4NGxYNktUUExUQm82dlI0bXBsQ1pvMjJxeXE5KytiMmpTdVUzTmNtUjRYcnRvdVZHNUZ3ZHBCczhJU1hLakFCSHJ1VWtYM0RSRFhvL0FFVmpqVWlWeGFZbEdPYmw5THArQjZoaThmVnV4NHJ5bW9IR09vSy9OUUhBUHVmb251TEVEcDdHWldWWm9wczdDQkVGUkdOWWlkSS9kNkVhWlJNczJhWUdqMGQ1Sng1aWtVNVNYVG0xbFEva1lNalFpRDBtMlRBQnNpdkJHZUpJd0xsMFZzQ2d2RUNOQ2RGYzZSZTZVMjVtUUtOQjljWW9hRDcyVnFwQmNFdE90dXVqUDYwc0dhVEYyVHI5WmFYK1o5OGVLdU5DYTRydEVEcnFIc0cybE5sTHNPelRrbnhIcHRzWFlEQksrejdyWjY1dHY2L1duNGJ1bTZhK0pERmM3MWViZTZCdStpdGl0ZnliMENxTVR0enVMYjB0UWEzMERCYjZndEp2ZXg5TERXdTk3S1VyT3Q5ZHJhMDhYQ3huMFZ6MzVYYzhtMmhMSkpXTGk0MWc4eXR3b0RGRDJ1bGFuVzl0bmU5R1ZmVngzSUNQUGZiVzZoamFaeXNkRUhDWEl4a1BGTGhhdWVPbE85Y2hldVErbTFLRjVIVTIrYTMvOHZ3YjFKUzRTT3NXSTBSWTRJZkE5ZWdRdVBmdDVDUng5eHVROTgvMFZWV1VPNXFYNlJodFZTNTcwZTZpWXVRZHJsM3VDZGVVaVdXcTlYVnlJTG51VlIvS3VFdzk1Z0plNTcwV0JwL0dNQmpZN0M1ZlAzYXZNa3ZIN21iZERSS1hJOHo1bE84dC9QQzFoY1RDM1FBek9yVlkwVU02NjRpQjJkRkVBRks2MkRLQXo3aGxjNjE4VHIrVUthM0tiNFBTN1NhNUNiKzNRY1ZJc05mcFRNVkZUd3N2eE9HTzlONFNraWtob1lpOHVDSStPRWxNYXRBU2NjZWxSd3p6dDJBdzdtd3F2K3BubURQeGtYUStmM29vNGRxbjkyck9SZGV5RTVxbVJjYUhwWEZ4Yzk5dGZ6N25uM3ZIZlY3dzhHZ3dzVHRvdzd6eFdGTTdQemcyNEh5VGIxejczd1l0ZlRRZVRxdlU1THdiZTI5cVR1VzN1OU5qZEpvdmpxNGdLWCtMT2ZkRDhDOW5tNGRWQjVOVjhQdkVlMHdzNmJOMjhlZ3Y5aUZxaE0zQldEcStNWllaakV5VmFQTG81Y1J2Z1FsTXU1WW5hOWgyRGpCZFlWVTVSemV3aDhPOUVoblYwOUJBd0RGM1RGUEpRRjRCNDY4SEZaa3pCR3pSakd0WUYvSHJzWGVTMDdjaExtaXRuWWRvU2I2RnNuTksxeitFKzBEZGNRRkhFV21HL0NDSGZFZk5xbWdmMGVGYk03d3pVQzhSOFB3ZGN1OXI5SVUwd3liL0szREFpZG1QRUNKZ2taR1RaZzlKaEpYQzltRnBXS2htZU1EdUlRdHRyYWZyaXpHV2NMcVlMUkh4Tjd5K2dCa3daZUVDYzZBT2ZIQUZ2dHNCVzZKV3pKSTRTSXZ3SFU5VFFKZlRqdDZpTHV3NDBkWERIZmlKcDJjUEVJVWJkNmRCcFNiMm9Icms1RHJ1aWxQSjExeGZ3SGcrZS9tSHZYSmkrWThMR2RYczZZeDNDTEtlVmZNYk1OdzZRYzdad1pNY0RXTFM5d21QOWhmRDB4WFR0bTlDQmpUTmNERnRVUUQ1Z1BXMVphWlBUQVltTGIzTnBKek5pQjR3VjJ6TGdoc0JnNDhUTUdVcUJyWjR5cjcyd21DQmtMSVlrcG1GOTJ6b3lTUkRkZCtESk1YSHVicnlkeDlZVFJMU3Rtdk9ROEh6ak80b3RpVXZIRnY1bDltQUlMVTdvT1FMaG5RR2h1NEhMd3ZIU0FmamNXRXVtSnl6eDBhdDM5ejBPSCtjelFqSmw1ei96MlFFcFZQblRPbUlmTzF0WXQvQ3VOTFBUMGQrWkxwZFAvdVlEZEl0cUxqM1NJT3puMTRjVm05OTBuYzdIWlhTUnBZSitjVkd0bk9maEhhZUl5dUxNelpoc0NnbitFTWRpUHZyVUpoaTNNZUhiaHhtWjAwN1RqK0x4bFhucWF1RjhCSXZqWnhiKy9Dajd3TjU0aC9oMm5WdGcyREJxaXJEajZIVVk3TWtZY2h4ZWhaNWsvWkFRSUxMeWR2bGYzTCthWXhiVkJWVzZKSHNPRmgxdnZnTVRCK2VaZGpEV1JnbytDTkU3c3JSUUMrM21aODFmTGxXMEtiRHpTRzBhUFBHRWJwbEY4QlNIWm9pNDlkSDdIQStaem9WcEM1a0RlN3V5dEFkOEFMMDdPbUQxa3c3KzNqZERhWGNtL3poaFMwMWpIc2k1K1ZmZDZGTVV0M1Z0MkJNTE10MS9iM2RhMlhEMHh3K2djL3pyM3dsWllsTk4vNkp3OWRMQW93WUlrWjZGbkQ2Z01jT05oem5iUUgrVmVMZHRpU1hqOFBlSmc2TzE2bjhCTjJQNXA0eVg1N250Z0Q0L2o2MUVkdW82ZG5ERlVsMmR3VjhOLzhIWThZL0RHUlYvOUYvTXhBQmw1d2p5R1VCREdqQjJINTZRNk5aSERlZ0tGTVZPV3hXWk1QV0JNWUVOdE1DS2FJV3dSQTgrMEdTOW1MQzlHSFp3M0YyUS9KZlkyME1FYkl2M2JFVXhlSnVFVzBtZitEWG42MVV2K2k3a1E1d1ZRUmZvYk1xTVEySkw5ZU1WOHpqRnpZbTFuVEdOaFovVkZmSGtJNHRSWTIyWUNFZkw1QVpVSWYraGNQWFJxdGdEY0YvQmI5SzVTT2IxNGhVMHk4aDV4eElmT2w3OEllUytUSFg4bmUrV1lYUG0vajQ4aU5vQzNlbzBEL0lYRTgrSXQvN2Vpb2E5aEIzOS9Qa0FyclMwb0pVcFAzT3JYS3JoNVlYQksyTS8ySEdianlEYlJHM3IwSythM0l6WjJYUnErYW4zUTF0N2FRY3ZhaWtZbkYzZFBXajNqZHpERHJkMUdzZ1FuMUpvamZhdjdkbUp2YzdwOXczekd2V0hWOVl6WjJuK20zdGEycmhqa3JxeTEyZ1RoUHNEWFNzUm5EQXF6d3JFZU92V0cyRFRrc1VKQ3RmejhwZG0yZW1GSDJlOXZ2OWRiVWpwclc2dTh1eVR4QWlmR1R4blNMditMWWN6UWo4TEFEcElySmdjYy9sK0JRcW94NGw0WVpRK2Q3bm4vdklzNVFQNC80aU9GYjQ4NlNhdGZtR0VRMkNiY3I1Vmh2cWFyK2lVczhOUG1MU3lONGVuN1ZscVlXLzYvMnBVYXNDVitWSnNFNHZxSlorb3RhNElHSy95d0ZDN1ZqeG5rYkRneENhWkdIVmM1S2RBY2pWb2R1ajBFa3lSOEhxWkpsQ1lsc1JQaVRCUDNHZ21xVzlqbjljN2VTbENnbVI2d3JieTdpbkJweW1wcXIrTDJlTWVPcWwzbkw5ZHhHSHhDc1BnWHhFMlN4dWRtR0ZnZTR2eS8vWitmLzUvekpJdnM5KzhmT3NWRUZpbmFRbzhwZU9qODhqdjU2bDhuRnpMVDQrUjZ1dzIzZjVjMWpIVUVVVGgvMzQ1ajNiRnJDeWpwb2h3VWUxdS9KMUp1am83eWcvRnpmSG5mQ1ZVL1pHVmZoVFdvYmZ4b25HSGwveS9IR0J6MkIrTHJHMWYxTExhZ2F2NGpkOWRVdWY4b2Z1RC80cTNWdHFydmhLVHZ2NkJYNHVoNzc2WEdndjZDamRSYzBZL0N6by9lUDlpUys1NzQrRlNFQjM4Z0F2QzB2eFBRdjNuR1I2QU16V2FpbktFMGgwSjkzTnBSR0h0SnVNMG9qVExkQXFqYW5VcVRvTFhIUEUyQXZxT1BmbjlNczZldTdTcyt6OThWMyt3dXlRT1VhcG9iYWtVRWwyRStmMzdEWFB5YndjWVNrOWhQQ2VPRWRzd2s3alpNSFpmNU13MWgreVNjeG1IQUFGdmYyVEVUaDM3aHhrVVEwVTFvckRGcFlNZW1IdG5XR2JOM1BkTmxWcVBiR2JPMWtTRi96dno3NHNzWGVsekxmdlFDbTNtZ3JtbU1IenJNRzZvVmFyZlZBOGRtZnRyWTJSbnpFMW9KYy9XZWNleUVPYzhOemtZbi80RzlvL1FFeXpNVHBqcXc5OGk0ZW95dEVlYW44NGo4Mk5nWjgrWEw1ODk0MGZuZlYwejVCQS8rNWNzWmZHWUhWcTFmK09UTmx5OU00MkcxMlU5a3dLdjNUTFQxZ29RNUx3M2U4OXd1UEMvc3ZQTzZBY1U4ZEM0ZU9wVk9tU1JjNlQ1bzdZbHFpS21MV2hIZEhyK2tXdE5tOUpGdjZDYlVseFc3K3NpbmxUYlV0elU3RzMzdFBUSkJXSWRUcFJuejVjdHZ2N2NpQlZQUDZVL0wzWmJ6cFhMS09ZbWR3eGVWdGhWWHhwRVAwTnZhVjdSZkR1R09iTXNHRVNQU2ZlamtIVDUwS2dTUHFlaWhVOURUbHhOMFIva2tqa0dVYXZJYWFGWS8rMnNoMmJDNlB6T1c1ekFQblRpeXpZY084MURjSlkzK0tKNVd2NXNqQnlLeXhwbHppbk04ZE1ndnhFL3duUDVxVENMM1JHaU52bjZnbjA5QmhHcUh2anovNWVXRTliZHpNTnB4K0k5LzhTdjhpd1J1LzdnWC82OXlMK0pJd1NJSnQvWXQxblhibE8rV01Ec0tWZEZxOTZMczZXdDBiOTNLVHRnMTFEUngwLy9kU2JZYU1mbjRlSXh2aE9aMXBiUHZEOURxWkw4SnB0OXZxaFJZL3pHMi9qRzIvakcyL2pHMi9qRzIvakcyL2pHMlhtMXNrZnNlZnF5cDlYM01yUGc1TzR2T0xUN1M4bVhHemluejViVVd4eEhUNWJYZHZONXNlYW5SOGlLVDVZVEI4cHk1OG95eDhncFRwWHJrNzRwNU9ISG1qeDVrYThOQnFEWGlITVJ0R09LTXNEakwwdzB0THlrU0Q5RVBNeldNekEyQmpmN3lMQWlESkN1U0FESDNCamJDQzhtTncwbHVGSHpqc0RqQlZUd0RYcDVRdmJYUG9FWDkrM0hMcTFqMjk0eldVS2NRZjJqQWhzTFpkNG5aZkk5NVB4c2N3emJNRDBxbVdkUTcvOEVZYUN6bU8ySGllNjdqQkVZSVA5anIyOEFMbkRQbTVUSXFUeG5OWlpRWXhJa2VtUFpaWllhRkhrUEo2blBDVng0ZWlvNGZIbURYWkJiL1FrekpDWk82ellZc2lFSzN2M3AvV3VjdnY3bjRON1BZZUJIakJUc2RlT1FrNHhXakI0d05FY1c0OXRZbWh3ZmpKSXdZZTJkdk15SVdhZHNOalUra0pSeStZbC9oeVcyOEtMS3QxcGROL1RHcFdRK3dGY1A4aEhSRXVMcDJyUkczSWxyc3oxdmJzWjl1OWNSMG1ZZk8vL3ViL3ViUWZUUDgvZWZmM3BCZi84NGYvZkovZm9KNkRlenFsMXBmRFBQVEgzREEyRTdLSmVCcFBIUVMxMFlBWTd3WWphZ3pIK1lMQmtBWndmd013cjI5TmZYWVpvQ2R3RFdkUVMzVVMvQlJRRGVMWER1SXo5Qlp6ekNKZjZGTU56eXlEV0liTHNWSm1KK0JIZVRUZTl2LzJobUNNSERRdVJVOWdMMlVGdnJSb2UwL1NVY0ZaWjNYWlBiWHpnV2RzUWtmOFNFYTFDVTVvMDBsUWgrWmxLdkhqVmsxNWV6WFRpenZpZkVDUEtQMmVaem9QYWRjM1B2UGpwM2cvenN2MWUycUd3SXExeFd6dDZWRmJRcVVBVlkzNnFnZDUrcHhpYWlYYmJ2Z0dBRHpQZVhxOFkyZFZleVVYQTI1OTN3N1RuUS9ldWljM0VXVmFWSHdvYnBFV3lodWdVT0o4cXBLOWd0U3RsOEJwdnJKOUZLNlVLZlQ0Y09LZFZGNjVzcGdEcUdtTi9saFJkUU1mWUU5TU1oRlZ0QmNLd2RHcDlPUk9jU0UreUJHdTRJNkZxNG5qSmRBRlExNE96dG1kTUorL3hVelFJK3JwOVFEeG42S2dHZDZDZEVHODFQaTFQbHZjclJjdDhJb3NmSDU4em9uSjc2MW5OdnFVUVJoOS9QR3p1S0N3SDk1QVZkQXh1RHJCWDJyd25VRUVhVWJydVkvYVBNZGxET3UyU2hOVnlEa2ZVWHJxcWJOUEhRK2JpTlhEeXJ1dHVZaEZ1eGJhMU1VOHY2S1l5Mmt2eU9PbXNKUXJabDFGUUtqVmtiZTA1T3JXbEd0SDFiYjFDQjVGTkRmaE9Jam10eHhWT2Rqdjluc3ZoWFByOEVYc2VsamlpZ3Y0R3hPREhOQnpmWmJTZXZ2VEVhK3ZYVnM1bWZpWVVyMHJXTW5jMHFJRTdYbEtKbjlKeCs2VG04bGhxSFNUdjlkblBENlRMbEwyQ0pRWGJCVnhVdmNNRTNRVVZrdmNHUXY5dkRScHJNakZXTUNxTjNtdFRSaTV0RUxkT0FkN0cwMVNJRy91bUkrTi9xOVlselBzdXpnV2RGODhXOW1WQkx1d2dhMkNjZmZrd25ydU1RSTg2aDdBRXNEcjdBZzRyQVFBRlQ3MGhYcTJBbFVScGtpbDZHdXBDUG5QT1RxRlc3Ty9JZFpoMTdBSUc5RHc2OVprd2xuekU5VlAvM1YrN0lqK2h1c3JrR0ZvU3IxZjJwbzdUL0ZPUkJ5UmVXaGc0QXd5MVVCVEdMSEZJQ2N6aHJrUkUwZG45YUdjeTBGRjNLSG5HWm16L2tqUzNaV3QvZGVxRUZRbkFMNzRCR0RRSk45Nk5oeGlIakJ1UjJIRGQvN2EzZ1lLbXVFWEZmYjFLYWRWQ1ZCMnZ1Y3N2dzBUbEFzTFFoSjJJWkpJT0hWbEhTc25CZzJOQzFRaXpqMDdUQ3drWkpjM1RYUHM5YlBuM0hnNjVGNTZEUUV3OFYveHhmL0hiL1o3TTVhWHYzVyt6MisrTy9mK3IvREJwRG5IT1hMTHpWbkN2S0Z0aHJWUEE2Wm4ybnNvQk52U04ydHV0K0p1UTduVW85bzFaQllZY3A1RDVMOWVGV1BCVmZwQlUrZ25LNFhoL0REc2U2QkZFRVRZVG5JSGFVMS96YnRwU0ZlU3pxSEJtZnFITldzcU9NZFZLQ3Z2UWZDYnRvK3JnWGNHdCtQdDZGZlMxQUowVkhic1djRHF6aS9TNm54WjB4YlBTN2E2M0x1SmJZZm56VjVMNTVzd1lTKzBCT214WFp0VnpaWFJRVyt2bmxGZWhURkYrV3lQaFJkZjVjbFZRelp5akc0aWpIYWl0WmNYYWdTZDFzNHJDNEVYL3QzK2JSSURDZzNWODA3NU51K1lXK1Ivd25LNXRwcklnVzJJYkNMRmcrZGNCOWdGOGhEeDdhOEpDUy9kNTY5YjNPTk1EbFQrQm5pUkl5Um1JcmdQditsOFFpWnRUL2hFWDhoUEtLWTQzdW9SNWg2VWo3NU9mTE1UZlVqNXFHVHh2bjBIRlRxQUVsbm5MakIvQWNseCtuWVFWRGpLKzBtY0dISUY2TldPWFF6cUVHQWZZWFVFQ0lkWEIycEdLU0xsNWpjZjNWVXNKVEEzeDRkcEpseWU1RG9LUE50Q1N4VzRvcVZNR0NOTzlRNFF5V0VSOEhsNFdTNXltckVDOFBvb1hQZkNGUXhEWVp5SkpqeW1pa2ZZOCtGdUcyeXNTOFBRZWVzczh0TGNmYW9hcHU0V0NwYVllZkwveGNBQVAvL2N0MHZ4TlhzQUFBPQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:50:17Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798689018"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 5C4U3FTCCX5EFXMUBQRBNAKPUDGOIVQLYYM5KEGV3LTTU6FI46RA
    zaentrum.io/values-checksum: be8efcd3a783d139b4aa80f07ca2e0aa
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "776"
  uid: 9d352b11-73f3-4174-b548-9640636906b9
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt6OWEyK2p5UFl2anIrVktFK085RmYzRE9DNHA5M1NmbUJJd0JEYmFlT1kyOWxIUnhTNGdiakFiSU12K0t2OTN2K3FDMUJnY0p5ZW5wbno0S2V0MGU3WXVLakxxblZmbi9VLzk0a2JyKysvM1ovZDlmMm4reWo1c2IzLzlqLzNQNkpkbHY5ZmY1M0NiYkgyNzcvZEM1enc1VE12ZkI3d3I5emcyOFBvMjhQb3Q5R1hQL2lSTUJ3OE9QZWY3cUg3d1IvNGE3ak84YVA0ajh6YlJXa2ViWlA3Yi9kcWt1VXVoSGZlTms3UlEvZWY3clBjemZmWi9iZjc2aFdmN3BOdHZrWWY2ZHQ5dnI3NzNVMmozOVB0TG5maHB6djZqOS9kTkwxekU3LzZPMXZuZVpRRTJlK3U3MitUN0M3ZjNxRnY3cjV5ZDlzZmQzbTR2bHV1ZDRmSVc5K2QzZlZuTjQwKzNXMTNkOWs2djR1U1lMZk9zdC9XaVF2ZzJ2OVh2dHV2Zi90MzhocXU3OHBCNzFJM1dOOUYyWjJiMzRWNW5uNzcvWGRlK09NMzdqZnVOLzdidy9DQjUzdW04ZTlrR1FYSlhaVGd1WHJoMnR2Z3VVUmtIMXkwTGQvK25keWhTZDNCYlJBbGQ1OC83M2V3NXkzbGszaWdmeWZ6YlI3OWlEdzhTbmJuN3RaMzJ4OC9mcnQ3M2Q3dDF0NDZPcXp2MHQwV3dIV2NmYnJMOHUxdWZlZmVyZlRwM1Q3eDF6czhqODI2dUV2eUg4V251d3k2M2dadHlYRU53dTEyZzJlMTJZTzFsOE83endsNmJaTHY5dkdkdDF1N09kb2FiN2ZPNzRKMXN0NUZIdDdVcERHZHo1OS83TGJ4WnhqbDY1MEwvNFhlOHErVlBpMlhRSGVnTWZUbnorZzhHc1A4UnQ0emQrUDF2eTdlOGU5RWRMM05QcTNXL3UwdTJkN2huZjlmMlozdjVpNDZNK0I2bTdWL3QwL3h6dVQ3WFlLV0h0OXRrM0pYOUtmbHF5cjkzKy9qNWRKODBSL3hXYUhkUWQrNndmcC9aV2pSL2pySkl4ZG1QN0V4Z002U2JzazZPWHorRWNIMXYyUjErdlQrZnVEMTBJWCt0bHVuMnl6S3Q3dmlYOW5nRzZLUzdOdnZ2MDllbHErL2l5dnArZW4xMzhuOWZ6L2RlNkc3eTlGMWo5ZTVpellDL2J2QkR3N3JYVWJ1SktJdjd1S21JdkxIcExaTjh0MFd3dlV1dy9zeS9xN2VaZXZkWWIyNy8zVHZwcEZSalhNUThDZHAvWW0vUHF6aC9hZDd0RnYxcC8vZWM5eGcvUy8rTjJIMEcvZVpROU9GVzI5ei95M1pRL2pwUGwvSEtYVHgvZi9mMVp5ckQzK2Z2N3crTFgvTFR6bWFNVjdZL1hxUTVhb0NZMVVhbXJaNTRoMXJ0cmN0TVozR3h0NDJ0Y3d4RjhIVTRrZFNrdjh4WFlxcEU0bDdNRmdFejhxb1lIL2ptc1BFaTQyelZ3d2hpT1VJS01hbThmMUU1enhaTy9pV0RwbXhVMVhpUno4VzZSSU1ETTVaamcvNDNRUHg0Q1Y2Q0tSalVQOTdGSHFUY1dDYnc0MHFqWTVnb0hHMmVUeDRnc0g1Q3R3N2c5bkJOdlVORUlabmRhSWYxQW42M1NKNGVSd0hRTEFEWHdtaEtzK2hsemlwTGF5Q2RTekRxU2tmM2VVeEFBTTFRT09vZUJ3TmVvUFozakdIb1IyZm9QUEljMTVpd0dtUS9yRXV4SUZyNmR2V1hoMjlZcmdCQWgrNjVrUHd3K0pGTUprZjFBbFpxNnJJR1pERWd4T04vek5OOGo5VUNUM0Q0Zmw0OFNwVEozN3FLd0daMzFONDhBYUx3RldNMEZHTVFwMFllMXNJUXhENzBKRWVudGVETEhEdyt2R2VvZm1rVGpUZVRxRVRnb2tCMFR3Y0syaWMzUStMZndLRnlMbktLdkFFT1hlV1lveldpOFppZnBkNmd6bnZXQ3FhMng2ZHRhb1llMGNhNXo4c3J2M2VGUm1yMnZmQVUrVEVXWXFwVjRpaEw0bDRYaUNlWjc2cFExWFN2dGptYXU5YldxWkc0NzA2NFVmTW1aNGRTK2N3N1JTajBGSDBBMGhtenlzQkppQVNVeENKSVlnWGdTMkUwQll5c2tjSzNIc0RQUVRLS2ZRVmVBQnYyMmRWRXRFN0FxQ01FblFHMHlYUGUvRVJyOUUxaDI5Z1lteWM1VGpDWjU0WUJaRFVZQnFKb3grTGJhQk8wdEJaaW0rdVlyeTVSN1NuWE9DYWR2RE1uTEdqR0EvUFM0YXVKL3hJMnNCWVZZWUhWWkUzd0lSN1ZabUhJQkxQcnVudjBSeW5rc2g3aU03TUVlOUY0czQzTldnTG83MFR3K1FsSU8veEJjaTUwbmh2eEhMbW04WjVHdXR3TFExRFIrRlRzREZ5MjRRWmZsYzB4dlNxVG93ek9pTjB6eHhya1h1S2ZQWUcvc0dMRitRODBacVc0M3hxNnFrWEcyKytOTTVCaE01anZKbENEUUxGQ0QxaHRYK041ZHl4NWtmYm5FTThQcm5iRUV6bzM2MzNvWHVsUGhuenhRck9WSW5MdlhpVU9VczhiajMzWko0NndsQURFWjAvMUE1QVdRVS9KSEhqbUU3b215ZU8wSUt4OXljYUQ1WThlUzdDTklmT2JPTmFHclFIaTJCcVBsRDZ2R0hPTWFKeFRLTTVvVm1SM2cyTzBPeWt3YnN3UFRGMEgzcktwcjdyMG5nTDRoR25TZ0Z6SnNPRHI4RFlOZWVFM3BKWk9rM20wQjVvMEg4YWhzQmNwWVFlTHA0TGJFdURxaktLbmVnaE1KU3Y2TnplSEJNS3psSThldkVJMFZMdUZjZkFHK2dITDE0RjlsSTBWcHRqNEp2b0hxdVUzbk80WG9wN1gzR0dVMGs4QTBWK2N3dng0RVhpd0RHMUxSQkd1NWRnRzZoS3p0dm96SlhqVGZ1bkt2UENNV1hPV1lwbng1d1hqclVJSE1IWU81YVcyZ1crVHpuYUM5ZEUvRkxtWEhPMDl3cEVXMDRCQkM0SEN1UWNTd3ZCSTQvbjl0MHdscS9qNmo2bElKbHp0bm5LVkluZnF4UEU5NFpMeHp4QjI1ckQ2UWJ0bTNIMkZQbk5XVkthdGViUWw1QnMwVk1uaG0rMnBhZUlsN2YyZWtUNDlzVmVkNTQvdXNkRVh0UjNHUXhFNk1VeUJ3YnFPK2N1Ynh4bHRGL0U4cHM3TUk1ZXNkbDdzWEVFZzNucUs2Tml2ZHhndXF1L0YwTjBoa0J3NGhja0l3dVI4TFBJUDZ1S0h2cktVK0JhczhCR3p3dUloeGpIYVNTdUVHLzJMVzJ2VHZTdFkzSUJFQjR5ZFRMbndFQ0RxcXpKSzE3WEZ2eG9zVERtcndZM1d1b1NvV0ZNRytTNTBCRldpVmVJYjE1c2JCeHp5TG1tbkhsbnpCY0ozeG5vTjU0REhpUDBDWDlILytaVXhZY2dOZ3JYbkdHYVl2a2lsYmVTYmM1M3ZpV2VuNWREU2t2NmkyM3lVSjBjQTBjeFl0c3lNbCtpL05mVVFsdkllVzh5aXpBZFNsenVKTm9CTEhrSUVqdDNZcGc1cjd5eVhKM2tpZzlWUFA5RzJrWThDc3Z6OWhrT0M4Y1NENTRBMGI0TnYxdXo4MHNjY3Y1RVBMOUVYdy9McDlHcklZMGtZeldmNnNhaVJWUGJmOTMvOTFPSFV2Vi9rVDIyVGRaSi9sdWV3b1ptZFhnT1VsRlY1Z2RnaVFjUUczdGY4cysxRm1LSXRqQS8rT2FRbTByaWsyT0pHUmpBM0NGL1B5Nlc0cHRqYWRVTmRLeFpwazcwd3JmbUhOSnVnQUxmMWt0Q0RTdGx0SGsxUjN2WDBnOWU5UEM4c0xURU45R082dWVYU0N5QU1FSmp2Z0dCUHdKaENFR0NORGpJZVlXNGM2eE5nS1Ftb2FpU00yNHlWV0dwNHhnZzZlVXJjb3FvWVNvaGF2ZlBVMG5FbXBoWFBEdy9SNk9hOHlwRzdKckRTdnJid2lqM2xCRzZjWndhVlZwRnJrcmtWRi9ldUdDS3FHQ3dxRzVnemJuSEd6RHc5K3JqZG9TbzBaZkdHOEpaaG8zMU1HUHVNZldoNXlkaTRhSjNrbm5rU0FOcHpJVjVCOUk4eVR1TVUzdHNOVWFhb3NxKzQreVpweFRkRkRSM3dtVjBKRTJDWjJWNEtPYzRUY1NETjlDSlptd2VzUmIwdkt3NWxLYm9oWTIwQi9SZXNoZFUreWFmcndUakRRakRqVmVJWDFWRmgwNHM4MkN5Q0o0bk92VGlZZWdsbTJEMk9nN21iK05BbTh4UG1Dc2p6aVFoRHR6WUU2VEZubjFwL09YN1VrU2NlMjliMmxDVlFnN3dNQVRtTWRDd3BqcWt6MjBDTlZMTHRXd2Rrei82azAzcm1XSGhteWRFSzJuanJDNmxCbm9ucGxOTlFmczQzdEp4THJqOUpRZXB4L1VtMnNHT2pUTTUxM3I5S3I3QjQwaVZOQ3hWSFdzV2xXZUJMUmQwZG9ZRHZXU2VBdUhoaXpxeFQxS2NweUJlZk9tNmkxTE1RMStSTjdhbGgwU3lZc256aFhCUFNsdFVTd0lNNTNraG10WWV0RFdWaU11bml6VDBGR2c2bG5aR2UvSVNpYUUzRWMvVEFUT1hKeDE2eXVtd3h2ZDI4UXhNZzdOTkxEbStWTzk2M1dMdXA1RTU0Zk5WSlJIUHlSdUlvUzJVOHh5eW41WFBaYmFwUVRDWjRmRlVkSWNuNDcwN01DSkVENDZsWTBzQUZDUDhXN3FlRFg0dm9kbXpweGh2ZUU4bUdwb3JPdU56OWR6QTMwK1Qrdk5LazZ3c3pQck8wUG1jL1lrVytvcVJyRitSdEJvSDZrUWZlc3JxaXlwcldPcmJ5SUtTWnNHS2wyZHVhVTBwbzRGWElINTZHcXJvSGkvRmdSY2piVVJGWXpZMXYyaU1KRm5tbUVoU3F1VzZjOXZTMzl5blUyakhCcFdVNlBOeGdLeTVhWXcxcVFMRUJrY3MyNitISzN2UG9ic0JGSmx6eWpVb0xmckJZN2YzL21mZlIzNVg3U20yd2duZjhDWmE2c2N5NTZ6bW9pcnBCMTk0MktNN2FKdW5nMU9NTjBqclJ0WWx2WHRISU9naXdOcHRlVStwUlVUbUd6YStZL2FvM0dOcXZWUjh6bm1TOStqdWwzZTUzUC9HbkNmNndUVGxIRWpJRWp3R0lJYkl1dHI3MHZpaDgvbGErbGFmSS9xZUxrdEx2R1B0clhHSTlaaWZmWk03Mk1JVHVSK1QrZForVmZsNU11ZkJrc3pGczR4RFRadk50YkwwMUZ3UHNkNDFaVFFBMFJEeHNSQlpvZGZuUU0va1RNN1hFOEp3OXJZU3ZJR1JZKytBSko1OGM4U1JPM2V4N3NyaTZUdVA4cHhienhBTGQ0RFdPeUw4Ky9IWHZML3JuTHlCQ0cyR1pqekJLUHdZdmprcitjMFdSanhJQ0grLzVESGJ4cHFRQms5a1J1TTdKTDl5MXh3UzdYL2pGNGpYcmhTa3BZNDJsY3lrKzR1dFYwbmZlTEdjZ21oY3pLVEw5MXljTDFucmhSZkRVL0Q0cGVjalVxVWgxcTFhdEN4MGpOV2dWOXQwa0g2VUlwbks3aVh6T2FWVC9iQk01Z2RBUFNldE1Ydk9BdkVGZWU5SVZLZVJ3Z1RKY0tJSEViNkFMUmtGeWQxWnFqNCtwYzJ4OVlPbmpESWcrTVBWUUVSVzRtWWhqSkFHam5VU3Y4WERwa3VSQXdPa2o0NlM5U3FINjlkdDBDRlR0bUF3NS9BNXN6UWxqUU5neWc4cklZZitlUnZNV3QvNVFnZ0JOUFllMGlXc2VleWFjZ1N3ZkpnamV0NGcvV05oRG9lK0lBL1pPYlY1L0ZJd2hvZ2V6SUY0Y0NTKzV0bExmbXRiODYzVm5wTWlSNDU1ZXNXV0VyTE8zMWorVjgyYnM0Vncxc1hYZncxL2IvTStwTDhQT1hRR1NJK29aUXY2ajJ2b0I5TjRmZ0NKSGlJZDNJdGE5MWdhQjY3Skk2dVIwSmdDOTdadzRoMWxGYWdKc3Q2SEtURGx4Rm1xcFU3ZTRpVkl4c21GTStoWU02SExTcWVjeHZnNXhGUDJyam5FMXFuNitGUzArU043NTBvUDgrVzlyLzdMa1lWbkMvS2JxNnh5UjRIRjkrVklzQzMxUUQ4N0lLdXhaL3dPL25uMTdwQzVzTHAxeDIrbnhJT3g5UzJkNkVHbURvRWlENysvR3VlZm5nZlZZWHZmWjVMN09FWHkxalFPdnJVWUVYcWlOc1dFSDNuSDl0NzF5N1BXR1pUNk90SVZzQzFrVzhobURFT3ZhTmxRVXBpNXlDYVZORFJmcEljZlBNVW9iR3lMcXVuejFUTkU0OGpjZHd2cjFvUTMwcyt1ek8rbXZjTjZRV3drYUc1ZUFsOUxMMWYvK1duUUVTRFNTWWRUYzM0QXNaTTZaKzdnV1ByYmRJRHV4YWh3VEQ5RmZIQzkvTHAzbE5HYkt4aEY2ZFYxRVo4T2ZtcS9HN0xCaVEzRVZ4WmVQSHBZTDRmWWs5MDlaK3hwUDNveFJESW5taTc1R00zVmxmZ2ovdTByRjEyVjU3OW1mbnZBaXdVWWhNUE8zMHNjOGNMSEl5UjdveW54dkgrdDdYSTFuNW9POUpYNWRtb09EMU9MalBVZDJkcC9mdDZwRS9YcFEreTVFNS9LMUtJK2xkZkdtVk5iZDNRRXdpbTFCNXY5R3VtdjQ1K2FUMkdidzhSWllqNytodTRUdlY5d1BkRUxlMFY0SmRVbEc1OWRPWCs2UnkzOTRKYjdnblNWRHJrMlhZcWwvYmQ0NWZRZnJ4dDVyaHZ6eFdJMWw3dGtuRS84TllvWGovS1hDL29uL3preGhFRFJsNDVwZDhwSk1oOG5kY3pUWm9Wc2pzZHR3TmkvRFp2NjJsbFRXNlJ3TFFmWmxZK0xQdDVUMnZUeS9QVlZIajNxaHJheU9GMWJkYzJmK3NSZW9qRkxGMi8ybjd0TGxkZjk1WTByNllEY1g1bmNnV2s4THh3a1J4STl0YzNUZVZWNlpOK25yNUlmODBqdkpycTFHcWlKR0hxRCtRQU10STBhdmJjdnFhZ2JvOFZxTTdKTlk0VG9qUGNtSXZTaUhqcTdrUTVLcnpMU3gxYXhFU1A5bjlWYlNodE1tMUN2UDlKL2xzZkFGWXhoNlY5QjcvOUpmbkJkYmxCYnJ1bkx1OUNOc0YxdngvTFpXUmw3UDZwMHBQVEtlNXU2RDRrQTk4aXVEbnUzdzhiRE9rWnNQUGdUTGRUTm9YRGwzYlV1aHZpdU1reEJyR09mNXV4Vi9mQThQR1ZVK0pOZXZZL1MzM2lEbjVPT1NMZmxnYWtodXZueWZUbmUwOS8zOGJPRzM0bU0wVW1uQWZhcGwvb3R4SkgreWovbm0zeEVJOWtmV3R1N2V0ZGt6dG1XeHZtV3VNQit4dGR0b0JaaVNLSTdjbVJiYzZncWZPb01OR0tYUnVLYmpmM3E4czVaam5uMEhVaXdEWEF4TDV3ZDhlUkQvL0dTSDZ1U2VMUXRmWXY0ajZzWUlaam8yM1VubjZMN29HQi82TVU0WG9kOVBMdlVWMkxiaEpsdmFkQlF3c0t4NWxzZ25EWXYwZmowOHRnYTg2cHNPYVYrYk93ZGEzNWVZYi90NnBKbThEekZpV010T21XQ1IrWEFWQWloYlo0NGQ5SzlOMkNnY1JYTmxEN2l6dnRRNnNrNjBnVVBJTmJQTDlGWWFObU4yTjdGZERXWWwrZjgwK2ZseFVib1RHRFAra1pGNllQUkptSUJCQTAyZlhEVmVKeHI4aEFNREk0OXUzbnI3THpZT0lNQjBrY042cFBsQWw4Wk9iYkpaNHpkWHozVDhsbWNabEh2bldqelFOWU9SWHZKZXpIazFrdTFnOGVNTys2UmN3QVRJM2RXUFBhM04zMkxGM2V4NVRQdTVSbTFidDdKTDhpN1N0MWlPbkJDTHhwbHJxbGV0eFVuNkU2VFRBKy90QWw3OU54U2psRWJ0SXN1Y2pBdzlyNHNocjRTZkZHbFAyK3pNdXZuZ0RXKzVaMmR6MTNZVFZmOHFaVmVMMUJkUVptSDA4djNRRitaNFRWTkJmdzl2bGV2d2pCYnYyNERwSk03UHlrRHFVOFE2VXYxbVJ1TXZ0Q2wxMHp5U3pwWjhvaU9ZOWYwc2d2NkVBek9Ma1pmYkhOMXFHM0lUYVpPTkdpYituY1FuNUErZ2pQRC9veHRRdVQ0SE1tUERBaGVyNTdQMEJiMTV4OERZR0kvNnFMa05RM2RsUHFoZi9tK1YvSG5kMmlDUG5lVkxnYlZNNytZTmk0emNkN2IxOHVZNWRYOXZjeFMrVk5yRUFVZ25IaGdHazJmSGtNbjNrRE9jUHlydGUrMzhEOGs5ejBCbm4zRTUrV1M5ODR6MjRRZGVycjRCaFE1QmF2eUhORjZlYVFQNWN3OTZJaVBuTTdPdTc2N2QzaWtZdVRlUkIvcUNpdzY1blYyclJTK0tqQjNyY1VYOVZHZXVEZkZSaGliWnFMblhzdHVKM0Z0K09SYUt0SWZPK0pQdC9GRTVod3U3TUxTUC9ScXlzZU9kWFhIV3BkOGM1eDNZaitFN3EvSG9CcHpwTSswZEIvS0QvMjViWTA3OUxYdU9QalVyUGpYN1hFenNxL1V0OUpQSjlSMzgzeWgrOGRPNm5CODZIWG9YejIrOWZ4eXJGdGplKy95azVyR0xwOXQyeEJFVG5YTXU3U05YenZzNFdtbnZTNGV2QW5tUHlGNHBEeG5PWDVUbGFjQW1QRHNDWER2RkdMbDkzU3RXVUF5MkRUT01SY1o4WE9MT2VibldMOFJ6NzR5T3VKTXRLVjRkaXhOSURIMWorN1hyYks1UG1lR3QrVGxmV25SWnVrdjZiQTlHeG1DTkc0bTgyQ2d3MHRiVyt6SkRPMzFIZVhUSmZlTTlENGp4bnowQU42MmdmLzI5T3lpL1gzY0Jndm1mdCthTzRMdXpNMzVJM0dkQTJJTFQzdTdzbmNxMzEvUDNEdXpZRXYvRTN2My9wbzFVcjlxenpvMzA3aVZmYmhJNnpHci9MYmhFTmt2cmZYdSt6T0FhMzROeW53NFpPTVVyZXp0N3B5Y0hBaERuTjNwbXNOa0dzK1I3bmZ3Q21UdmNBZDJQeHI1ZGtHYU81WWVPb3JNMmRoVzdPSHBpM0t2NkpxcldGMTdIOUJ6Vlc0S2ZzWlhScytlTU5yM3JLM01MY0g3VU1mZTBaMXB4UzhWUHZTVitmYVZ4RGNaZmVPanVVRGtqSnduSHZvVExiVUhjeG5FK2hFSWpmaHdYdnNreXVkcWZ1Z3FTSS9TcXZncDFobk5WYUFXNHM0eGNVWXRybG9nV2FZUGlWYzA4cHl1WjN3SC8rckwxdlRYcDQ0OHpVakVWUTErbFh0bzdFa0ZScG5WZnFTK056S25LcXQxTWd0OEpReDkrcm1kb04rZG9DUGhERy9CTlhYb1JlTGVNWTJOVnp3RTEzSWtQUUVtWUFQM3JmeElYRkd3TkIrd245aFJET2c5elEvZVpNTm1zVmZQTk85QjBLb3NZRFBkbVJ4RStTc2VHMmZNTXU5VGsva2J6cFl1MU9BWnk5eDU2RXZqTFZEZzJaZkdrVGZSRGpoYmQ2a0dha3lyRmFKeDVBeTBnMitKWi9SdklEZ3hVT0RlTVVhaExjeWhONWhGejh2eFZxdjJkWGkyaGRIUnNXYk5TZ0hsbEhyWXA0cXo0Vk9QeGwzcG52d2dPWUJ6bkF0YTdadWtGVUE0d1lWd0NsMlRpMVFwcUw3RFBsckZlTVM2N2JLWlM2bkdmZ0Z3ZHJEYXlHTzBTTjdpR2NuT2VyN2p5TWJqODJjZFp5MnJ3WE85Wi92bWQrMzN3TTNVMGcrdVlPelZhTk5idGNENGJEck90YklkbmluZFBqbFdnTE8vcWU3R2V6R3hZYWFScUdINnRPYlFLNnNSWkNZR29Jd2lOemJlL01rc1UzSEZrcjYxclVWZzQyb1llZThJcXdERUJuUW1zd0RFdUhyaDdDdHk0VXZYNmRoUmpJZFNYcFMwN0ZyenMyOGFCZVhqRjNrMTVmZWtRcWlaaTBXcUkrU0UrT0ZFYm0ySmlCL2h6SFl2SGtKZklUSDJxcm9tRXY5d3plRWptS0Q1NG5lU0NpNUpmUE5pWGJYTjRRYlQ1SGxiNW1XTnBNU0hOcWtrMnZvVC9mZ1NqYU9YdHhVL2Y3VWpQTFo1eXNEQWg4NFRrZzErQ3BMWkYxWE8zNmwwWXRmQisyaWNzcktyOG5rOVlUODJCTWtpWHduR20yOXBxVC9aNUN0bGxMbm1mUGdTaWJHSGVTNGZnaGpkSC8yQXpsSVRoZ2NRcjZpT0pOclRWVDJPTVlGSFo4bC9wN3JoR1ZjakRPWjcxM1JpQ1QyakdFaGVGU1Ruc3IzZUlKSmlwd0RDa0VPOGxNaDNlUFlHQnZUZXRqZ2JYNHBIb1cvcDJ4blpyN01yd09QQ0l2ek9Oayt2U0JkenpJZVNuNk5uRWkrVzk3NnNEejBGK3lhQmJSbWNpK1NzbFJJOUdZN2VnS0JEWWtjNzJPOXNEY2hkbVVyanlMZTAvVXNNb2EvWVh6eEZMbXlUUDcvUWViekVmbUdiUTI1cWtkeFJSekVFMTV4RFM1Z2ZIR1VWV1lzVXJpZGk2aVViTEpkY1UxOEJJWWY0REIvbExUNWZOQjlaZzU1bG9EMCt2MFRqODB6QitaM1ZmQXhsdEhOTXZKOS9JRG5obXJybWJJWUhYemJPanFrcllLQitVUis5WXFhRUk2bXN3RFBxKzZZL3FkV2VlQU9rMDhHM2hYQktuZG9IK3FiS1NJY09ENzYxUVBlTlZrVHB4bW9EejZSR0lDaHA4WXowOS9WU3pJQXdPdUtxa29MNHdxbGVYOG9wdkJlcTRtUmc0TzNSV3JHK1MvM09IVElFOFRBOHA2VzU2S2plV2tXZHVaSUs2eThRSDErZnFJOWdJdkoyZkVydE03VlBzUDZQN05VeVhsTlhrOVM4Mm9mMlpwNjVwckgzcFJZUFRkSVE3MWRpNUZQTGgzYlVuU2RRMllDVlQxVTgrcWFXdWVhTW9jc3h6bU4yRkZnNDVwd3pERTBqT1dMSWZpanpFOExlKy8yOEhFZnZWREllOEpwaVl6TTFrVndYdjFaMnlZUWZXWXNVOGV3OXlVM1dxTTllNUFDWG5vSHdFTFNxT3ZlSXZ3RmM0VFVxU0p6Z1pwMG5YTU4wdmNzdTlKNmM3QzNjVjlXUk1jeHQwNGN0SFlUbWcyRjVXRGlXekNPNmRLUnhSUFBJU3R2eTVKdG9MeGRSc3pLWVBNTlVFVmZ4QTY4WVJ5KzR6a0FMUFdFVmFBcDUvek9TblV5T2YvbTVLb1VrMzBXeEF6VkN2TVJBZXNhbWVzZG12clV0alp0dTVLTW5Wem4vYVYweHkrNVh0L3dpNXl1T2ZsaUlEakJQU05GZHhQSDArSGgxcmZpM1NHZVphQ2t3NXJ3VE8rbGFHa2ZUUWtVeUFKMXZaYS9RdlVEM0t3VnhuWHRISzNGeGRSVDJBZFR2UWpvRTRjVVJyclpsemtMdHFlYTk2WjExVEh0Wi9vYXQ3THlzWVdsWGRyWGpLZE1CazBzVjYxRzFuMDM5cFlQKzZsZ3FqbXV6ZE5pcVV2ZVUwZGxYZk1TYlQwQWFIbTJrUXdpandwRkxmd09wZ1NCbnYyVnlHOFRKNmtsK1hmSCs5OVZtZ1hpOGdNZGM0Y3JHc2thZ3JFT1pPaGJFZVN2dGZOeSsvYW1yY3ZWR3p0bDFld1g5L2ZVL3FreHBSakhPcXVJY1BGeTdkWUplUVN1aGNieU9WRjJEZ2NGNUF0dzRTMXJkSFJ1Wlk2SXpSTEtCdFNrZkFxUkRvdjBGQ2VKOVhJWjlQTmFHNXJEUzZ2T0ptT0c4UVFYcEdqQjJyRG4zcnMwU2p6S25vdk9LM3JBZkdObnBxMnBPd3hlMkhvWGw0NWcybGtOTWMzM1BOK200U2RQZGRLU2xJTlpURVB1dnZ1bkVyaFZVOStteUloemJCdlZ6SkdlT2tYdHF6dXhkTmM3RjJUMDlCU3ZaZVN6MWFHK0FjOTRGWk52Z1BBQnpXRlhGVGlOUjlHS2ZCN2dhZXZhRjB1WkZ6VjFwajA2ajhYK21nNHAvdHUvdjBZOW5FZVZ4YlorR01GdWtPeGZwY3BHNHdKOWJjNlRiY1VZOHlueVRMKzJscS9WR3hFZng0WHFqN2hvU0pZUkE0ZmFlRUJ6cWVQUXE5MnFkRjl2L1VqSS9PaWJ4SmRqbS9NMng1dWRYYzdSeHJGTDNIdS85dWxyM3pSYU1zOGZ4U09kcjZ5MUx4NVEzeGtCTGZjWDRqdlJvVEhNRzk5ektxMkhHbTJlSW43dzIvQjFsdFMyMkk4OGVkODNmMkZHSHhNYm5xZCtGOEhiajNNaXBxYXQ2eTcwVkdCM3BpN084d2o4UURaYTFGaFRwZ1NCTHlJdmw4aUZvMVlYaU01czJ6eFA3aGRrNm5uZG9EOUhicTJOcFJNK2svUHFhTDdHYTMrS3EzMnovVTM2elJvN2RNT3lzYjJxdDcwTHZpaHBqVlh6bXVsOU5QbnJTc0dHVFRtTjRtQW9YY2JUbk1tZWx6bnVvL2VBNHI2U0tVWlc1TGVPSFdmMFpaMXRhNGxqNmd1YTlZUHV0N1F2dDR4TkEwRjlyUFZXbDlaR2xyVkxWUXM1Y2M3aER1ckFUeXhuU3kzQ2VFNE9lUXMvbURReU16SkhFQTBZelNmd1VQUXNHU08vU1VuUVBsN3doNlliMm9odTZ2T0pIcjdxaG1jdlZYTFo0OGZzS0xwNjl5dWFGajlqbXRFS08xaGZ5WUNPZlgrUFJmaFdQRHY0all6KzA2Z1FZdmVmZ0tjYmVFOExVU2NvNG1SaDdIUEh2dkVSallmNjZPcytpOFp1cWpITFhXZ1RvdkY4SElnUnd2blZOaDZ2ckZaa1k3V1FPYlFIWGNDKzhlQlM3NWdtVzk5ZEh0dmJyTmxnbHh0NVhZTzZzS2x2bG1ZMkpzTG9aMXFVTmtRZktpZW9IT3NsWG9ycjNhbUprb05SaEtGOGdZMmtZQ1lhSmFlUU4zL3Q3UEtqTFgxNk5xY2V1aWM3eUdHZzAzNVhXVDZlMndOcUo0OGhGZXRjVHNuL2xNNm0xMWZiSWRsL1ZkWmEwRmhjZWNGN1FpdVdsYXFBbU9wSzNSVlVuR0RVUkc2cjMwem5YY3hOSFA4amRaK3NJTjRSbnIxbzFKdXF0cUNEdjNabitYQ2RzejZCek1nclgwb2NMWEI5dlBKRFluaGdDNVhUd2VSeVRTWUZpSk03S09OdUNuSkYxUDN4UkZiUk9rcytNODhTZVJuc3dnVXNnakRnOWhwbGp6WWZlUUlmZ2xhRjlaUjU2aWh5NU9DY0t3bHFtNmdVWWpKRmNGRitmVG43bjJvcHRZR0JFa1JEcHEyZnFKOEM1YXNUWExuT3Fjb0sydVFoODVTc2pONnBZNEo3NEo0TEFYb3FrZmlvZUZXQjVES1pVUDYzdFlZS0dVZW1WbGg2RGdaWnJnOWxlbGJhSFhyMHRJYWhKRlcrS3VJWXRqeEdiOEQ1Z3BDUXFIOE9yUGpqMDc1VWlGNTZ3U3FjeFh2dStSS2RvK2pGRURrem1wYzdldWxPZFNGZnM4NDA3cDAyUW5qZmMyT2JwZ0dpcHhnaGc3WmRUNkNNZFArYjJkYTF6Mk9acFplMU5lbEZQVGV1VU1ESkdqT1A1V09ldWZmNmpvMk1PejY0QzR5cjJPc0grTEd4ZnZFUWltUEljNHUzZkVkOWNVYjdwQ1hucVRXYUJZNFdoUFZpUVBNekpESzBOcmhYNURmRmlrMmY1Qzg3OTZCNWZrSS91c2tMcnlsamtMbHdiSjQwUE9BOVNrYlBwWUE3OUNkYlp6MU9CSUhkNDVEM1ZlMG11WkhOdmYwZ3Nub0VHcGdXREdpWnppQmNCYTZsZTQ0azNvSHBWdnBDalkya3FHTXc1Z2hXQnoyQ0w5S3huYWNIc1BaS1ZWWTRROUlyTjNqSFJXTWQzbjdPRkU0L3V2YmNwYmYwYVU2S0JYRFFSejlORXp6eSt0SGNiTVpJem92R1ZBRG5xdDhIM0U5ZHY4ZlNNcEhGRTF2bUFiSjVVbGNLdGJjMUxPeWg0bnVpRmEvSUxMemJ3MzJvc0h6RnFDM20yNzg1dG50bFlEVXVuaWxFc2tleW8wSGJZT1pMZk1Ea3FHSzhEMmJTMnRTSDZCNDdCUE9Ub1BHeHpYb0RCL0l3K1E3cVdPc0YrVm9qNTJFUTcrS2EvUlhhWWE4MENMSy9HTFo0eG1SK0JBcmxYR3N0NmljcmNWU2Yxa2ptdTUvVW1Hc2JRSUhJQTYyNFhQanpNdXljYTRtRVB4QzdKRHJpV1ZERWViSE9POUROZ3RlVk9CMC96eVAzQ05iSlVIejE3eWluMW4zQWNMRkRmdHFWZEdydVdkc1orMGJxRzZqL1RMai9vaEtHTngxWjl4U1d0ZC9HeUl6bjdFR0svYURIQ01RektGNUNzOGZ0ajhPL0ZIaGwvRE5HTk40NFZ0UFlBMXl3M2JmWEsvMVhXa1JrRmtNWFFTK2J3ZVRtc2E0eVhsK2ZrSzNVTlRXbGp0SkRYbW52UXNDRnY0UDhYKzMvQmF5OTQ2RzArSVp5UHc5UlUrbWRWY1RMYjlFc2ZFVVdhRXFNU2lRbmo4MkNkSFlxdnEyTkFZcmJYZlRrMlJVbENObUlsZjVzNUl4SEJxZWxIZ0twOUxIYWdLV29MTVl2RnZhSHp4enhVVDVHY1VURjJ5T2lNOHhxU1RZVGVOMjErRnFnbEdwaWtrdkhabktubE9QS0UrZFl4ZFI0b0svcjd1azVjbFRTa2ErTjZLaUE4Vk9QanZFaGNyekdPZ0NrL1RFMzk0QXREbkhPUCtKa2REWFBiQ3AvQXdDYzZQbzR4YUFSUG9lRFB0aEJDWjJMZ09EaWFFNDBwdnRhZmp5T0tZSmpqTXhTTVBaci9NM3Avak9ZNzM2MnF6NXZ4anZrU3gxRWlUeGx0Y0J5ZXhMeTNuZ0xmM0lLVkJ6ZnI1UnoySjhhbFRheW1aRi9tQjkvUzNpaDJEdGwzWWNSN01lYXBYMnUvSjUwUGpnWER0NmxaeFF2UVBxRnhPTmVjYXpSZUVOVSsybGxPZmZSMC9OcG51cVMrZTdXT1BYVGQrK285ejJoY1pDTkpmSmtURnFsUytCOGd3TDBxcVZnR3ZXZHZzUmhNWGt4aTNZUW12VXlWZE9KdndYSnp2SEhpVTFqV1lEWnFibkVNZ3N2TGV6TmRHdWZ2U3hLUHdMOHB4bHRmR2IzaVdFRHNvZk9tNDdaaVdxUkd1c212dXRFTnNTMyt3K0tCeGZyU0czNzFxendrQm9xY1ZMcitwTTFYR0dTNXB0NVA4Z0FrNGs5eXJma0I2LzdtSWlnUlYzK0szeUM1dytINjFvaU56MXlpWW1MNXVIZVVVVjdXdFZlWVVQaStVNnl2S3pySmhSMUErRUxPK3RJUXo4SjZYSmV1MVVDSjNEVGtKNHNvYUp1bmpFV2o4NHBTMTFrMDlYSkxDeEZQYkNEaDF1ZU9hN0J3UFQzUzhXTDlBRXc1QlZFZDcvRUlRaU02UzNIMXRLSDRLa1pCYmJyeU8vWnMwZTg1VjRHdDJJQjZRVjgxYW1LNGQ5ZzlsalRzYXlJOGc5Z3B6MGozRVl5SFZ4cEhVS053L1VQTzl0WVNaa0NZaDREb1hOdVg1TGg1eHZWQm00K3VNd1RVeCtVVkl1L0Z4NmpyZmhBOEJFd25PVHBuaWllQWVUUDFXMytaRnFPcWZoVHBZRk9rMDZIM21tVitBMDl6SWI0ZWFuVGc0YnZvcWROa0x0akZDTkZJYmNzSWtDQXhXdnF3amE1cThsM3hpNHU4SGxGVjlDcVhwNVR6YXNtakp2N1dOZWRiRmVNeFlMUkpIc1NRbzg5dGJBdSs1N2ZkK0ZaWnA5aVE5WVZqK25EOVJQSUVWVWxibStkeC9tTHdmOHlXUis2SHVkaFVkcldDYTR1TDlYSzhKYnF5SHF1U0NoMGxRUHlZODJLWXJ3WkdqSFJqVmRLcTN5RjZkREVQNUhrZ2pZdTV0RW1SYnN2TW9kcWJubmgyaVRyZmxjY25na2pVUUl6amd1ZUxPTXNFMStwbUpUb3p1cDg0RGhWRFJHc0hoOWdkZXk4ZThjaXVlRjRlMFYzWUE1S3ZjUURKTy82THVFS1FidkEwamZwY0Znd09CY25uZzIrK2RDbUxhajlJa3o4MTdiM0xIRDdFVXdsU2M1amd2TFdPOTdiR2FNZ2l3cmMzQWZHVFlKMzJmT000Vi8xcm5UaDh5aEQ2RS8vZ1lmdzdiKytlUStJemIyRGlWZnQ1TlQ3MVhOcHQwckRBU09MV0xIMDNac1Zna1hueDZPQmZRMGE5Slc0UWQrQ2ZNVEdzaGorNGhYWEowQTNPSWZRRzh4Y1daN0N5T1RqR2w5cFhJM0JSSzlLc0hjZDY0bVF1WGVUbEkzdXg5Q2UyNjdtcG5qMnRmajhqbUoxTVhjSjBTV3kzanB4bDhua1RYNjZCODlqT1ovY3VzQTR1NDJtWGZucU5CMG9kVzJ2NXR3dUtNRS9xME9uOVp1b1k4cVovb1BMNzRiazM2aDFJZlhXakRvSDZ5RnExQ1dMalR0dkNDT1B4cWRLd3RxdUw4YjcwczEzV3FIRlZEWFNGN24xWkE0TDl0d2FOUTJEYlM1SFBpSjlxa3dwdEgvc2lXanc3MHNsN2tVMVErbmlpenJvK0JTUDJJbnJxcm1NdTQzbm8vWmZ4cnF6S0FhOXJNTEdjdmF3TDdxaHhtbHhEK2E1a0pjN2RMdW5TaVVkRkpSOUpQaHJXSjBnK1F3ZW1ybUtFU0hkeDRoSEdsc1I2YmJJSjdLVlk1VTljeDdZMWlycm14MUFKclhmWno0emQzUHhOdzI1R091aTB6S2VXc0IyRTgxaVhaWTVzelZ0THZJOUxuTHFTdnFudWl4R1dEUmdDOHlSNmlSWmlXeHpiRFZWdDg1NzFqNVR6cWVTQVJYQjh5dnZYeUg5b3lPeWJkQnQ4WHRSUHMzRXM5THgrVnBYUm50b2s0b0xqWlhWU3hSdWIrY21rSXdLMnFTZ0tkaFdYSkxoMk1ySmpLWHA2MjcvNm9iUFVHcmxZU0w1Ymw5aVIvYjdjWVdVLy9aQndEdkxlTGdqT1pYZitpTHhuNUYxWlY4RFNib3JvdXpuSDFaN05HWFV0RXRlcDVkQkRwc3A2WVp0b25WbmdDeU1lS0F0NloxZEJHUU1sV0J2amg1a2tja0Q0dWxlZmtGMW01RFEzTlNEeThSZ1F1bHJkcUFQTkxVVDNpK1o4VzNwUlMyWmlmeENKelY2VmtVMmRMRkR4M2k5eVlNcDcyL1NoRitIYWxlcnVWRHArcFBZOVcrZmRTUnJtRVZPVEQwRXNKNDZsWXN5K01rZDlhbUxkNUliblNOeVpqVzllcnBjTGdHa1V4UC9RK2s0S042NkpjWHc0TDViUkh1L1lQZWlvMWFHNmo0cnZzaHFOSTFJVHlOWTFWTHlJWUlJemNhWVdYK3lJUS9UV2pMVHlMTVlScGxHSnoyMXpHRHFDVVpCY2lIbm1XM00wdjd5Wjc5L1JnYUpaZzNIQjMzcnZLWVBIK2JHNTFmVFJGemN1NWVrbHJqamIwVUkvZ0lqbndHUzJSMnNyN3d1V1RkaG5qLzEzNWVlQjJ0Q2gyWGQzWURKU20wYU54bHRpTjR3amNpOXJuRWFWaVo4K2t4cWFhdDdQeTNIVXVqZlI1ZjUwMWFYMEl0OXYwL1hPemJlN3o3czlYR2Y5WlZXMGhDdGdYQ1dKVjRoSERPTnF6Yy9rMVErQm80emV2R0pVT0tZRHZkalkyOElLdXpCb09TczJ2NEM1Q0J3clBPSlNub1N3ZWZDZWlDWnVxaVdCSzFlWjlBbjU2SzVvK1E5Ty9XYlN5Mk40S0dGQlc5QXFvRTRIcEVlZXpIMnFwZ3FPcFVWNExNR0hpR1VTaytvWStBSjJrU0IxQ0p2V0ZrMkZ0eTB4MVduSlZITnNidSthbzNKYzFrWDdSWlh6bXV4TUdpb3RSbWQwakw3Vk1aZkJYL1pPdE04aFVPQVh4OUxPNVg3NXNWSFlwRVNHOXpBOGt1SFQwb1BRVStBRWtiODNhWTJKU0p6bnFyVDh5djNjT2hkNmxraUZGbHpUR0hqVmJ4RE40RFI2Y0xIbkNpNTc0UnpqVjU4NzJpTW5kU3ovUEIzTUVldm11K2FEMUhoYkNIL2RIbENYczYvSVozZndjZHFiNHREV0NmN1NjMm5NYVhiQUpTNFRvNHNtamhpYVY2NU5VK3phWU55dGVHODNWYU9RampEU2xzS052SE9PeStPMU15ekRaWnh0elhkZWNReTY3dlcwc2ErMGFZNUJ6S1RwVXZ5amZaZlVTUE9ubDNmbkNBVDlQQlZPQjRmbk1wWTJITUhnckpJZlRmTFdPV1NSQ3Juc1l0OEZROERyYkkyRnoxdHVwNGtROVo1cDFGU20rV0hYdW12VWtEYWwrZGUxcnNyTXMyYjdOci9vWE85Z3ptRlZwUkw3MnRuQ0tjMFZIZEJtTTRaL3pXMXhhZktqTlYxQ1VqWFVseFZOY1dMZ0NydldCR0tEODRWUmdWTlRpK0h1WlRMclcwOGxmaDJyVFJOWXpHYnF4Qy92VnRsRXAvTys5ZEt1MEtHVzhsMW5UMVdWNUorZVI4dmM2YUxGaXZlRXYvNTlWZXAwMXo3b3YvNTlqSHlkZHNuVzNqdWNoN2JBdzJsODYzdEhCUzRSTFk3RTFGVk9FTVErZlArdXM3QkN2MERHZCtrUkxScnIweWNRRCt3Wi8xeW1pdHZtL0ExRFE1SHk0ekxkTmF2Z1hRUSs5UEIzSW5ZWjQxVElSQytoa2doTWtVVitXL0t6RGxtVE9OWWlvK1hrTjkrTkhwbUl3MFY5dW9HakdFZWdqSVlrMVBBQm1WdzFZanNHUkUrNFFWOFJOR2IvTCtmaXhxT29TdzlCc21ZcUVYallxU1FPc0J5V2prR1pmamdsN2tUOG1hTVlHVEl0Kzg2NGozZjJuRHN5VXdkZ29PMW9tVWZxV0QrM1I3NGxidWhjM3p1dml0YThZbmlqUGxPbkpWVG1iNEpwRXMxNTV5b2ozaE1NV3NhRFpNNHNveVdrWjljY0l2Nnd4M0pWRW5QSGhHaWZvVzFwYjI3WndBeW5VeHdEQjV2WWZyakc3c2Y1RnVtTmJ0OSt5RDAwVUtoUjMvbmpkSkYzOWVJK2ZSVHJITjM3SXpCaGtiNzVUcHB1eGU2d3Q1eUJKM1lzbkY1UjNVL1dQZFpIZjQ3bDRES1dhWnc5WVBkSDM1bld1dExGZnBSMGI5MVlHZ3BvK2I1T3lqL1NtMnpLSytkVXJxR0RiMVc2VVE5dHZ3RXNKK0NldXZtcThGbmZ1MGo0MnZoSDNzVjhUOHI2U2wxOXlkY3BDckNYWDlVMjVFM2hZVGVOUHZ0UnR0dmpkc3lmd2Q0UDF2bHZoUnUzaTUrbHIvOHBFOXFCTUlSMVU2dW5URldlQWpzeE5tZ0c2c1EvK09acG95cEdpZ3RkSWpFQ3l1ak5MVVNJZG5HOUZHbHpHZHlXOCtqRkk4NHhLYWlXRXVMZ1p0TmhXaVhGTnBKY1hMYkZiS05wUzZzMU05Tms2M2s1UHRGa3BuYmhYd2xZZndGY3BDdnc3Q1hJVW9QSXl1SWR4WWYrdUxjWUN5ZmlvdmQyQXpreEFOTlgyN1hXZ1ZCZ3lnK0dPUXg5dEdjS2JlankrSVRleVlPNEJQdUZDeURvTXJJNENFQkVDYzYvRFJibWFXQmI4THpBUUFqZXJ3WTZxdGQ3TTdXRmF4Zm1ZUmVKdmROWm0rMVpTUHZrM2JpZDJEOTZlSTdFR2FrZkluR1RSaTRRSm1lTW9jMTBtOFU1RHJoZUdBeEU3UE96VGF4NEZQNWt0bGVmYUN3TUc5RWJFa3RVbmhySFRuT01RaEp2YmNVQ0pKM1dLK08xRVA4MTJ4dVFySWZKZmNBNTZCVmpWNk1hWDhnV1JnY1AxL0JTUEp1UzBYZm1MRlk5U0VqOXNJVnhoaUxLNU5qdkU1SXZxSkcvbzNGRWxZem91WlVMeG1Kak1JcEVFMGVzRXlzSTF4T2ZWVWxqZmxmN1kzdkdiZFRQUGlzODlIRGN1b29CMU90ZEVjSEo3aFdKVGRXS3NCcHRVbFhTYVMxMUkrZXFJMWVid1M5QU5JTHJVaEJMNnFUVEp2WlNQTXFROEZZVEhRSUwxL20wMXRwRHcxS1lPNWFXT0V2V2w5MFNFc3c0TkFlLzd0dUV6M2NUYUFySjEyaldIRngyQWI3TUoyMGFkMHNTTzQ3SzJybVNsbkhlTUp1akhEUENuWjFmWjB6cEtwMjI0eTE5OUhxVlRsdHhtUEx1UlJmeDVacFdlbXZzTlhLZjB4dHFCWThZWTZNOGY1b25XOUlDeWNmajhzdSttMXBrbTRnSHRyQi9vdEo0K05vVVZXaTh4ZnRpYVdyeUJ4QkREZ3pVbkdLcGgxNWQvM21aOTFQbENwSDlJbmtSRkhNTHI1M05JeUZ4YjZESTU0cmVsMncrZEQ5K29oZHJvVjBNTVVZUkdHanArb0tQamRqYS9DWEdMaXZ4SFk3L3lMb1IzNnA2dE5SOGVYekwyZUZ1MCt4YUdqbGFWVDRsWDJFc1RrbU9KcVlscWlMd2Rwd2lNVjd0L1VYTmVOVS9jTkdCTzFUV1Y0ODc2OFUxWlhoK3YzTjhYNndMaWZsc3ZUdEUzanJyRS9UdjYzUUhMK3J6eE5iTXRrZEFJTXRUWHFOTGpBaWsyUHk4OHZCM1hVeEdJUFdCZ0paZ3VsNWlJT2J4NVMreDVJa0ZMamk5SGkyZGZGNklJZ0ZCZWFpQWNuRlMrMFNEdFBIMWhqYjdPQ01DSnNBck1xY3E0UUVvT2xXVWpBR1RrRktCVms2RHZvaEZFenpHRm9aSHArajFTUFo1MGhQSHV1cnhaTHdYcEJsM1YyVEVSdmFDa0cvQndEZzc1aysrYTBDOEljaEd3ZjhmajQ3ZVFDOGMwOGhzVThOSkhGM3ZKbUJudFRlbGJsQkpraUd1emVFamtZb2U3MVJudEFJM1RGZmdteXVFQjkrYXc1YUhwM0JNUGZXRXBtY0htRWFLQksxanlvVXRoRTFQa2VJallZeHRseWx1eUNwenZnbHY5bHBXQ1dLNG9JQUZUcXZYaS9aaVZSV1RiNGhYNVpxSGtTMGVNWDZoNEY2VkFEeGVmK0p1TFJUcSszM2N2c084L3hZaHhjd25QZnVtOWg5a3o5UGsyRnhWcmpRUGp4cWc3b3p0M0FrNFhOaXgvRGFOWmQ1WHdvTVh3eTl0RDBzekdicWlUVEwzWGlEbUdyVGZGdVNqYldxSUpqblhOTTQzQXlEOUZUeFphSUVYdk8raHJNQ2tRTC9oaE9hMXJKb3ZMRW5ETUJweFowR2pmRldhQllBOGc4NGxZUGRtdmFTTkQ1WWxXQy8xaEk5L2lYSlhnWkgreE4xNHN5MHh0R09ZdVphZU90YThFM1MwQWdiamF6QXVrakNjWW1VUE4xdkRORkx6NjF2b0R5ZWZWeURnMUNNT0ViMnNlcFRTMWhrUE9odk1ram1WeFNGVkV0Zy9vd0QySzN6Vlh6K3Q4WDNJdFA1L1ZJdGpUUHYzdVhQRGRHcEw1c1llSkxmbDNEQy9ZYVRwcmJHajBQOGxuRmZHSEZKQ3Q5azFoOGt0bkpkZDY3dmFMNGJSMDZCRElIVnJUdnQ0QTZmQlo4TE9jM1hET2Y0aXFYYnJUZm83WGFOLzA3MzRreGJOeithOS9XU00yemc2Q3RFQTM0dnIvblF1SUxLU1lnajl3ZnQ1QTQyNS9mcmN2R1plVjM4Yy9DZHlBSzdFUmdkbERrUFgrc3U4c2I1NC92d0FCaHJpTFMzYTdOMS82dWIrUjk1MTRZb3U5eDlyTE1ZTmNieC9OczZJTEgwT0ZDS0ZjT2d0aDhjUXU3NDV4SkFmdDh1YnpyVkJQOGE1THUrdXFZb0pMOGR2NmtRL3FKUDVGZ3c4RENIS3RNSW94eU9sMmhNTjJtanZKQkhKaVFNd2tZeVlWYmtTWlJ0NGhtZVVPU0R2eEg2djVRS3dlVHB6ckYzN3lsY0NaU1loT2FNbHpsSXNvU3NESU5nQnNvb0IwZ29qa2pkTGM3ckxWa1RvVEVyUENpa2ZKMVp5NFU5bTc5emhQei8vZDJuYkVpRVlpSmxqRVByQjdVSklhNFdrMUlub09raDBlSURXaGN1eEsxaVdqK1psWDhtakt0czlJRmwwRS8yN3B2NDJsU2lza21JY1BPVUVDWTNWNVVPK0VsS2FQOEVwaHBBM2hxb2lvL000QXVHRTVQSmZrRlB5c1hPZ3Nvbkt3NGU4YklsTDFqSlBnV0tVSGhvQ1p5R0VxUzBFQVdrTmU0TEFtZ1crWUJTNHhWV3QyMXlUVmUzOGc5U0pMblQrREFqK21jazFiZDkvM0hMQk5lZnY1NnNNeElQRDNpY2hQUGdFQm9HV2w2RDNHR2ZFcTV4SXpCMlRQMVF0K1M3eUEzOHlkNmdZb2ZYUU9kUTB3YllXQUxIeGdOdmVURFRvTEFuY0h5bTl4Q1dYSlNRUjNwZS9PNitKemh1V1o2Z3FUa3BLREptMjBVbFZZb2ZuN2dvd3d6WWJ1YlBzdm5iSVVQbllTYXZrYm00Y1M4ekFBSkx5dWVJWTFON01lWTkrVUh1aE8yZ25xdlBsdSs1UGVyQ1RLMk5lUUdYOEF4Nit4ZjhEWHIzRkwvWGtkWHRoTERHdDRaZlY0TGtLRzJQN01LTFA0WEZ3ZXlUV2RvbUk3YUMyWVFRdWVVM2wvVm8weTduU1prdTdDNjlaN2VVZXlOazBNUXJRQ3BNN2d3VnVlZTlmK2pRS1JOT3VPUSs5WWhQTVdBanFXRTRCVGVOZ001TlVSWTdBd0lIcTQxUGR3c0NhQlMzWS9pdVFMbHlPNFY4dnZVY1U3cnhLalNCd25oSDFaaEt2R2RQbVY2WDdYMFBlWUxxVHRGSTNpUzR6ckNvSTd2U2lQQkhaclczWUd6Z0VWalR5bjZPdkI1TWZqcTNsOXNzMFNzYy81T3gzRGZKMWE0SkhMcnJTd2dDM2w2aERrZzZHaTFTNzJpOG9QTzhORmlRU1VQRzBCd3pMV3I4ckkya0JrM2ZiRTFDbzdXNG9JQkp0Q0M5Z1lSaG9yNjFuSHRQdjUrMWhXcWp2ME52bVErdHpGVmtvMnhzUXFGbXhIaE85anpkZWRVTWJMNTlHcjhiamxwOC96b29wTnhSZlY2dXJORFZkampjMmhybkRmb1V5MVlLVWF4UC9UYVJLYWo0MVdaN0ZiWjVsOGJzdWoxNFdLMTVlOGFLNDRGYXBpbjFkdEMySk5JNm1TNzRzSlI3MVFKa3hFSVliN0VkNHJxRWM4NmxGVytZVS9NR0xZZUthRDkzajRQM3NHY09zMjJoOHgzem80ZzQxV242VVk2Z1JseU5lN3NYd3pTdHdEVlR4L1hVN25EMXVHbVhNTldSYUR0ZkxGbVQwNWJ2SzFrSVZoS1VYajNJQ3ZYSWQrcGs1cHhHR1dNZVJxdW96Rm5Zb1orRFh0cTVnUkxhcFlYbXJTdnJPc1RacEd5S093a2Fuejh2M29hR3BIeXIwWWgrWGJGK2VLZFlIUlB3OWhUbnFnRno0cXRadDlPZ2FtdXQvWm5pRG94Z1B6OHZ1ZExPYjk4VFU0ZnF4RFd1bHc3WDBnS01vaEkvMndkNWNhVkhYQTlHR2JIRnMwMjFPcVJNYkJFTHhRL05lWUJxc3hvbjR6RFVkaUdFWFh4SHZ2SVI0Y3lZbGxEaUJzWDErdC9YcEJmUXBwYy9ockhwWEE2b1NROVFGMzVGZU5pRTBVWDdXdkxjVlBHME9GQmc3YUU3bXFvY0hNTkJldUpYVVQreDF6Y2YvNUx6ckZtVlRzejYzUHI3UmdBMkxOamVraTdWbEsya0w2NWo2d290SEQ2NXBuSCtHUmtnN1p4MDZFbjlFNDZ3eGZUeGNUM1ZVakpNcWhSemc1eHhwbmRxQTd5amJXTy90eEVqQlJFOUJ0QW5VbU1DMHQyQWNldmNXODlENGExNlB3ZGN0dWFOZTJpeWhsanJudzBCeGZ1aDhuUWpMbytyOTA5Sk9lZVdnZCtZSXpEcUZ5YnFVejExMEtMNjdkNlhQYVluZWJ5RWQ2OWpKUTJ1b012cFpVNFpTbTN1VnUvVTRmL291ZlRTdDkxWmFyTnJ4Umt6bXdMbWw2ekZaR3F6ZWY0VmZOZjBNalJUYkQ4OFg3U21UZXRkTTEvMExVbWV2bkRPU1MzWHE0bVdxNnJYOW9HMEdtaTAvcUwrMmtXbEg0Q212UUJVL0U1dm00QWxvSHRyd2VYbjcvUzVyM2IyQ1B6aXhIVjFQcjJhaHNDL2F3eU5iZzIxZi9vRTliSTBWOFJ2WFVrZFR3ZURzWW9SazR3SHA3bVdLTVlYN2ZVL09iSm05UmJabGVjN1lGbjFlRGplT2VRclhQeU5uT3VhTHgzcVBiMHM2emNSalNnb29GS2thalI5bWo4RlJsYlRLdjZaR1k2S3ZsdTFET21yRmdjQWZnVENFSUZtd2RpU0Jqa0g2bTZTMW50R29UYUN4YWJVUmpVMUdObTc5Z1RNRUMyU0hsdmE5VGFHMEs5cEpjRnNDRE11RlN6TW1zL1JER1FuWmVuZFk3ejZ2RXovZFJrbCtlMTVDSitSczN6MnFXam81bHNhMjlmNS9PaWJMWU10Zy8wcFpCdk9SaktlTHRPa2FHdk85ZU83R3RlWnZwUFhSNXYwWWp6bEU1NC8wOUROUTROdDdzYlZHdFZKL1BITlErZ24vZmg4ZlExK21mSFJKNWkvMHV1OWZWT1pSWEdRQVhjYlVLd2ordjk1SCtLRTEvRlVaVFBVOURKaFd0ajA1QnJlbHJnUFgyK3pUWDVEQ1ZDR2R4L1BNTm1GZWQ4Y3JFYkxtSjZCVUhVZHVkVCsyVTNPSXUxdHFKdEI1OFdpL2pFZlJPNmszTk5RMmZoZnh0Yi9UWkxQVFc0WGkvM3JSTWJsODE1N3BPdER1UERoMmtGaVliRHE2Sm90bjM1cGpzVTRMS1pGS3hxMGJKZ0NGd0pHR1RKZUJFbzBXdXhKNEw5RWdpT2REcG1PNEFnWmE1T0pRbmZnZklHaXJxbXJxdFVSM3JZc3hHWVRQZ3hNN005ZmtVLzl4Rzh6cWdrbnU0dmNVd2RWVGpMZTZzSEpjc1RyY0pWNnVDelpmWTBOd0xMV0o5cW5JdksrTWNnd0IwZUYrSjkyMm0xMnkyc2lxbDJ4ZFBEaHkzVVdvZE1VQW5CeHBJTlBpTkpNdVVWUnJWVTAvZXpoeGNYV0p4cXJJNktvak5YL1lYalB1MUNmb29oTTdLVkpyMFpyTEVERVdWeWJ1YnB4NGhVamhLMGpIWk52U09kdEV0RU02YnVFaVpHVjRjSlRWY3h0bFZaV1licjlQeU9UQnlaNWxkd3UwWHMwUmhnY3ZOamI2eEVCcVY2SmJJYlFIQmxiOUx1YzhMbEY3T1RCQVp6VksxcXNjb3JsM0ZNZlduVlVXM2VPb2twalpwZ2FCUEVkcUFPNVMzZmZPNndXNjNmL2hibEZ4enR1eFVZQVlJenhqa2RVWmFybzRXeFlhaFJtVFVkdnFib3lOdlNsVkRJYXZYS3liZEpnbzBYZjdPMWZzTzlGMThkcTBwQ3FlS0xzbVMrSWJHSWpvL3p0RFRReGRsVzdWdXZ2TThoaW8wYWljODBHVHdzVXJwLzk0M2NoemZiblpPMG9kWW0yZWliSDMzN2JQM1dkUWR5MWFQWTJlTE9KbWYrNDdMOXBKVmZIaVVYNmREcHpVTVUrYktrSDVDZzA0TVlSQTBSZTJwVzlmSXJGV0I1ZWtlclpyYjV2bzE5ZjIwWkJCWWpPcVlNZFlCS0tLNlRMNEpOendmQlBSdVB1WmxxbVB1d1lpYy9oeHNleENmYTdvODQvcVRQajV6T0xtOGdycVAvUW51SnlXWGExZnR3RnJFdHFDUExxMlR5emMxZ1hTYzFPTkpmdGFWaEIyZ1JTd0hXU1VJVklsa1RrVnpGN3RudjNvNGVzeEU3YUhkY2ZGTHY0K2wzcjJhK0ljd01USW5SV1A1VXZYZlMvcHZFS3hWa3I1ZXd5QWlWUzJrdmJHaDFJWHV1VnNmSVUvVGlXUnlqb3g5SlhnaXlxTk9HQ0pWOCtDaEVSS25lbzJPdkJpSTNHdE9lY2xtMHhWeUZwWEZFVzgzYVc5Yjd4clBQTlNaakl1cm9tVytySE1PYXU1MkVkREZDS3I1S3R2OXZKeWJ4MUxmNXZpdEtVUi9yN3Vqcm41b2s3MHdqZU5uNkRoVXZZYVhiS203a1pXbnZtNGk0WWFVRlFtSGU4UkY0Njg5dENUd3VqS2JjVCtEbDNTeHQyNCtRYjZmeTk5VHZRYzBTYlN6L3dKZkhJdEZlbTVYU2p4dDlJVGV6Wk1DUDBZSUxQRVE3SUozVE81dkV0a2JZZ1hzUE51cHAzWE1xM3J6bCtudFU1NHlLTVhROEcyZExqZ25qcjVDSHNmQ0pnTFRUSGorTkI3N0VTcHp4RmY3SHQvWDFpdzI5enkxcnM4K2hGNWZYVWp0QVZFMlZLakoyWjZIYytRK252TGR1V2svZEcxdHBJM3RUbXFNQTRiYllta3ZqWVZveHhYSGJHNSttVk0vL0w5bGZLSzFscU9VYmRVT2hJQnJZeDRId3ZwY2g3ekF6QTFVbm5iOEF2amxxT3BneEYzdWxvc05ZM1k1K1VIMmpEMVB0T0pXWFg3dWpHeCtlZDJheTJTdjB1L1UrcjNvWDBxVzFnMjg0UTY5NEg0dTF2dFBYRTc4Y25zeTdUNEdqWFcxWmVMY2ZYYzVEMXBmU0dlY2R0RnFjdVh2SDI3YkZkWTVlaVdNRFVsWERjeWVONmNwZGlHVWNmR2taY1lleXpZaXlQZEkvTGJDZ2FiNU9sQkc3ZEJnbWNnNEZxYmphcVFlb1JwY09GWWFGYmtrZnpadVcyTnIvcTIydm1tRi9FS0NaM1BWNHpWNkNXTHdCYmt2VHBCUnJrT1Njc200dGN2NDJlNEJWZlpHbkxjblJkWEsxV0xxNDRLeGhmYWJMMHkwVkt3ckZ1MVhMU21yTy9nRjNWeVpGcHRZSWdMREUzT1F2U0FxblUzWlpnVDhUemR5RS82MCtqRjRzTHZLeDc3eUVtcmxHZ2NMVmI2MHlzMy9JSHpjaVQwdTdvVkpndGJNeVVRS2FRbHBxVFNYUHBhRUx3SGhXNmdQWDFxMG13WFBMcEcvczJUOWdObEs1aE5xMlY0RTNlMnpuM1NoYnB0Unhja1Bta1JqMzJGYjYwMnE1Tm1yQkczZ2lEdktIT0U2djFYMnUyUk90c1VDRE82TjZWZnNXd0xRdjNITFIvNXVQWWg5aHFvclhoZURjM1BLRkZ0WjQrSU1VMGJpdFNIOTZBU3NoQzNmWHZzL1IzNXZxMGdUQ29qYWVwWVpWc3FIZnVIR1NXbUM1NmY0ckdXZmxpOW9XUTFaUFRGM0xWTGcweVpoNHZFMkR2S3FVUkVpK1p2T2dUeDdMSmxUNjlCS0NMK2hjYS9VRTZuUzlJdVovYjQxTmwrcDJvTjFXZlExUGlvcTdVbFFyWWFlV21NcnhtbE5GL205alpWbmM0UmVsY1h6UE90ZGsvN0s3OS8xeWh0M05lQjJtek5HSTgyamxFN3BKb3lVRDhBcGN3ZEdwNnZqSDhFZ3I3cWRvSzJER1RpT0NaMDNOR2k5V0krMFRqeWxWSG1sRGsxeVN5aXNEeWtkZGJQN3N1a21RUGNvR1B6RkM5SU85cE81ZGtYNU5SL3dxZ1dHQmZjZ1dpK3ppT3VsVHB2Zy9tamNlNTVYejkyZDUzUHNMa3AvNks3WnJjZmNRRHhSVlBPUENVTVdSblBWTTRQVnlWZTlIdEloeTM1am1OTnpUeHJlZy9GcldPZThta3kzMDRIdGJOamF0V09iMWN3b0NlTjM3RHVOREgyRkVFa0E1SzRjMHpqaU50YktrZW1MNFoyWnBFUzIrZ05CS1dsMmI3RWVpZDNzZHRJOGRlbno5N096M3BoTWZXdFkyR3NQd3h6dytDdVpXZ2hRSUU3WjFuM0dmV0ZoMkRCYTArNDJFSDRXaFpXcUdpREt2Z1JxMnpXSVI0dzJEenRhUWtpa1JaMm56S2F5RmYrbnZjRTQ2dys0WVRGUm9PUHVrZnB0VDdqRi8yOVMwWDBjYlhSengzSlZ4dFBPZkZlTEdlNHp4MFNzRklqNlFBWFlkdkNhRVA3SzRzKzdtODAybURsaUJTVE0vMmExRURkNE0rVzVXYzRLVUFZN1VGTUdBQjVCbG1uUXdKZkdlRW9TZVFvQmlIMEN1UWN2Ky9Kc1RBamI0eFhQdXZqaUFrdUdJaDAraG1Ob3FEZkhuQnc5RkY3QXdyRUJZYm91VmNPelM4b0ZzSXB4VXBRTkk2QTRNUUFLWWpXSEhxRE9XYU9kTDNmbmRqSlhITUlWMldDWmpLTDhHVkk2aVJDdkNaWS80M0c5R0lqUmtMS25lZ0hWekQyNUJrTk90aExHSzZBa0VNUUlVVnhuam9DVnZCMmpna2hlYTc2Yk9wWW0rZ0tnMEIvdy9WRWh5QWg4KzZENC9DdE9RY0VmbGtIMjBrUEs1ZlEzOVZlazlwRXpIeExDN0ZDc2h4dUhDdlk0K0pMYzBRTTFxNWVrVlNvdTRxUmdlWHc3RXFqT3RDLzVFdW8xaStxa2tQSEdyTVJ5S1FFQW5BVTR3R043OFhHd1N1R2IwRGdhSVJ5aEh2L3NVa1hEbU5ZSUdGYjBuVVpRQzcveHYxckpmR01sQWpmUElXbDhvYjc0Rmxxb0pFQ0dRb2pSSXRsSmhpM0RlOGwrajFSZ0V2RnRWNHJFejJwbEZZTTFZb1VLWE5CUFhsMUJNRkQ5QitUU0FydVc4WDhodlR4YlNwQWlHbUNqYnhZR3ZaNVJYb1VoMmg5UHUyRkNBUlM3RE9WeEllcDJZZ2M1UjR1b3NJOTBITGZITzVBUEJxQWlJOWQwOGdjM0NlV2VobC9DaXZPWDU5NkFRK3U4U3MycVlyMlFyc3hZazJUY21oUnFJZU50NDVFU2JoK29wNndvb0tIYVJrN0Y4blJHeUR3dUxqazBsbUFlU29qdURYb1dVYUs3amxPUUdSN2RuYzdMYUMzYkNTY2xZVUNTTG5FL0docEx0b1JkU1J6b3VlZTMvbUNFVlc4YklMQkRtTGJNcklTSTdVMDV0RnphclQ1NEpxUWtVUWFVL2xTWGRoTWloNHhqOUpBTkN6NXErYlFBbFJQZ0FuWXdQMDA4YUc5bVdldVNmci85eVhpMWNVVm00eWU2WjcyN3ljOVYrdDFsN3lIa1NkZGpqN2pwRXJEMUVHR3ZESjZzODBqM2ovU0ozVElJYU9BeFJzbGhkZVZQQ1BKMVV1MW1WaFBpcjZZWWdQdGNpNThCaDJaKzBJZE42a2pWVVhkZFovNWlUNzBGTFMzcDRNdHlHVWhPSmF6M2tRN3JDZWJ3TWJPcCtIQnh4a1RJazRHZE13Rk11U3ZKZnRYTXQwVmpDR1M1N1RnZyt4aFhONEQ5czQ1QlJENFJuOW1vbU1zTHZTSStreTA2dm5uanFJd1RlYTJsbndhUEE5T1lNM3pualh4ZHVhQTk1K1hPUEdRVGFidUxFaXA5UnpxaEZpT3QxNXNKSTRWemttV3pEaDZmaHlsejh1dzdLZjdsU2tNK0lvZHRMSm9rZmRWaFRERUtHaXV0Nk12TzAzSVZ1enlYckRyUHB1RnNiRndNaVhtT1h2Tm1wR3NobVhaMjNmeEI4RUpGbE1mRi9lUE4wdk9jTXJDN0ZLZVZib1ByUG9SYzZBUVExV3UvaWFHS08zL2ljNVRqY1libDU3dHpRVTg5VDI3NWhoOHJZc3JhWU9TZHd3R3RJNzN3R0QrTGp6Y1crYnlYaUxqaFQ1ajlCVWVZLzd3QmdRZFF4L2lkUkIrQ2IyQmZzWmdLa1JmWlhSaXpKTWIrdXBVRWcrbFhsa1YvaVFFVHZGU2J6d1Nmb3JvV3NnaE1vcmVCY1Q1dWVZaEg5Z0hob1l4bU1VSTg2OVpUSGs5YVdKVDY4ZnZOR2F4ZmlHZThDMUFWWDhyelF5dTc4TXRqVjk2RzRKYzZNZDhYNEUrYThkbEpCTXRiTkRvQmQzeEZXZ001aW4yRXR1bWhUYVlFWHFNK0JRa3M5NzExS0JMVmRKODZYdzhOL0RGaVlNZDdXZFZMSTdXMVNwdWJueFBrczE3aTF5NkN5VDZzT3ZaZWRIeDJjVHE1bHlZWUZWWDBjWXZBMTViZlNENVdJZDlRWlZiUWVvK1FFZDFzVFVEMklFelF3cVI5MHI5RDJkRWxuREJSdXBGNHRhMjVsdkg2cWNYcGlGVEczeWs5bFZnTFBJamMyWkVaMm1jNFM4OWgxc0E4TEJ0U1BIRk94TzYrNER2R2xEQ044MnZsZEE5cldVaHNYRUpWdnVJWlBRYWtZdjAwa25Gdy82NGtwaWR0ZFlUbGxtcHhONjlpYzUvS3RoNEUvM0c5VytSdnUzRU1Ka211QWpqQzdKNWlLNVRaMXZOcGZHbWZPN0crVlk2MER2eUEvR2g3a3hyWENDQ2VVSWRPSnBjWm9iZWx0Vko5MlJDaW1jWS8wS1Y1WUVEM2RLUjlERi8zQVl2aitOTW5lQmlLZWpMNkhlTEx6UjQzYmYrcWtFWm91OGVtZnBTUGxObVcvL2EvU0haeSswOUF0aWVDR2M0dXhiN0p2S2JXdGdnUGtaOE05UWhiUkJiQy9HWlpSazA0a2t3c2d6U01IdUxpL1JmSWd4Q2R0bGJSam1sd0lTY1Y0alk5cDRpRzErUk9ReDZPZEViQVlJcEJvL1NYeTlhOURELy9ld2FFZS91Njc5QS9CZU44M3RpZ1huKy9ObWgzNXhDT3pheUt2aW15RWRQR3U1OFU0TmVQSVFFN0JVZXBzTGwySXlQcndaWE9XK0QyYUw3cnJUM3FNN2V2LzJkbmRuOFNtc2YyR3h1OWowZnZhODBVTnpvTDk0SVVvcmRCZTZKZUhDZVdpQTRyU0FYQ2RMV3ZyRldGdWhENS9OZFdXYktmT3VZODUwM01QSnBDVVJXQnZCb2dhOVdabzhWdlJtNlg5WEpmR3UvcXZ3OG1mTUEveTN6WUtEREt3SDA4NFdkK2RSMVh1TnJpUkRrWGxrNmg0UEF4S2ZYeUxTZE53TFFZaCtnUUZYWjBOZzN0dUtoYlBYRnBXY2dQTFFDMnozQnlDYlkxcGNXVHlqdmNXT2Q1SGNrWTc0ZEpHNzVZRWpXL2JJenF4OG5UU0RaYmhZajNodW9CK3IzT3RneDNFOEY5UHNqNVdXclRKVkcwRmRtQkJ3RGZ6ZXFmQnByUkY5eURmam5tbnpva0VvTzdFdGNXK0lCRjdpV0xlSW1PclpYVkFWeUt1MmRWUU1CdDdMbEo5MmdGRmY4SWhkcmRjeWhvQ2Zhb1N2N2RGcjVZUzZTSWk2Qzd6OCtVRFh4OGN4ZnRGZjJsNnVaclBMODlWVWVQZXFHdHJJNFhWdEZSMXBCc1ByU1BKOTUrSkc1MGlMYjYrL0dlc0U0YTlBcnBEckQ0NHFmdnpydlpPR0tCUkEwNGdOaEtrcFdWQmVadjY3NGwwa3IwRDdCVGJmUmMyZVBKNy92cUNyQ2lSKzZZSEFraGtPenVJV3lSZDcyZ0RPako1dU02RWFMZWk2RHk4QStzZ05kYzdSWkNRYWk3dzJXTmNlTGQyTHdEekF3dUd2UDNWb0pnR241YWlXQWVwbUVRSk1YTHNEVjJMMFZqRGZmMGxKL3NpbXJYOWlxak9NdFNSRXRHM252Q1dIcUpOMlZHbDVpN0JmVzNFQTg0eVVhbjJhUDQxTUZNa2o1VlEwQ2l2VWk3QitZU3VJWkZPS1VsYzJxTWljeWtZRDFwVTZ5S2NkL0FjSndDWVFSOTM2Q3hjY3FHNW9aMGRSbXVLeElhUEhCR3pQdmY2NkM1YStwQXVqWkp6OGVaVDRCUkgzdXp2cW5NdjU0V1NHRzl1clZsSkZOK3NlRm50TzQxeC9PVm1mZkg3WjQ1aHRqTTdZUzJ1cFdDOWVTeTI2TFZZWjVudTYyKzN6OUMrcURzUlVtYXdmZjBtRW5sSHRuVzJCc2xTMUpTdWJ3YUZzYWtxeEx4M1RPbHhFSkF2dXdJcW1jYk9TMFNsUDJDckh4aktmSUJlSUtxOWlJc1dkdllMeTVraGg2aFFncUR2N2tpOGFUWVMyTVRkYTJ2SEhObkRGZkxGWnorWWZCUmUvQ0hYV1ZpZyt3cG53SmYvWWtGMTRzRDY5WTVRbWlIRitRaDFQRVBTYit3Y01lR2ErblFVeTRNbVM2bC8yUmdqL1d4WmhDL3BWV3pNK25JSGRvK09YdlNRcGJJM3JXT092bTd5NnQ0UkJIV21VTk9zbXNxdDhtWGZjYWFXUlh6cnRjSHk2ZjJOZVF5R2dzcXFGTFE1SzJYTGFhbnJEZVFjdzVjeHhwVTFwMVE1TW1iSk0zMGFBVHc0ZXlMS0RKNlNpSG5lUWNUY0hFWEc1RmY4UFc2dUVhODRoNHJXNUo5MnRCYmRGVTZqYkg1WUpTZTFnUDlLR25JSm8zSG15U0hmRno3NTdvS1RBTmROZEpoa21acWZTNERXYVQrUWhKUnhvWjV4RG5CaGFGS2xkTzJDdWpUbkM3L05BcG9iMFJ0NDNsTjFjdzlnNDk4NWJGOE1kbGN4elc0eVArWkxaR2xBUzdkZllyV3J4VXFiaDk4RXptS2VzcDk3bU5SeVJsaWo3ZGF6VCtoOHVIRUE4VU05ZlNaeVRpcndhZDBJNFR3c2Nwek11Yk96SDJiakhlK2dxeS9PVml2Unh2Z1dMc1ZVa1BnWEpNMWNlbnNxUm9TK3JSTmtGM2FWRmQwdk84eEYxcWNRcGtvNE13NWcvNHZiRnJhV1huVFo2VWtGeEMzT0t5bDZJcVhkampzZ2VwdVU4a1NrdzhSVDExMm1WcWN4Y2swQWIvdXpvanZmeDNGMXh2VDBsVjg3bG0xUHA2R2M5enBGYm5NWTNSV2RKby9SVW80b29XZVF6di90aWdCeGFhR0ZtUGcwV2tTdVRmUGltaEtQY3l2U0dhM21xZC82K2VleFp2a3lqZjdxSWt1S0ViVElXb2hwTWp1cTVURzRXOUcrRUlUYmZ0R0d5Ti9RWUdHZ1Mwb3EwWjlFREdGQStSa3U5YmM5enAvNzJBS2xBTTJxM2c1K0ZIV09kYlMrd3g2eTBSMURTc0RnQUtvOEQyV3FjVlBYczloaG5hVXgwM0NkWXFGRGpzNkJia0RKR0dWd3lIV054SHVMbHQ0WnBjeTZoU1d3aTZOVG0wOTVkTldsZ3dDdlI3RGxmYm1tL3RlQlI2OGVLWDdSOTF2aVZlTE1lMk9Rd3RRUTg5SVl5QUlCZG9mdXJiVThRR1ZBZ3J3RTZ1T3BnaURSWFhQS0hyUEhHc1JhQTI5LzdnS1BMWlZiU0RiV2tiK2x1U3hZK3JzRm9PdVE5ZG1XMjYzcm41ZHZmWmhmQXoralpMM1kvMG4vMFk2aGRRVHN4ZU5sRTVRVExEd1VYR3lPOUJqZTFNc1Brcit4d3lpRWtwN2xKQWpMdytLQUZTSGJnaUNRMFYzTU92U05CcDlzZTd1VnRZWS81L1Y2OCtKcWpmRlJ5OWtneTFiVmFVdFFMd0xHcCtUOUFFaTJDMUVCVXdVQU9nR0tHakdJV3FvUHM4SndrdGtwaUNpSGFacU9kWkZScXdBZVdPS3MrL05NSGdJNGt5UFU1N3hMYzJHRmtQQjNqZ0FVQmljdFFRTVg5N3g3b202dGcvMnFtQjJldGZpNlpXcW40TXNpWlNuV2tEZjlLTHU1WFVnbEZUNlhtcE9RbGdMbkwyL0w4dkY5c2FEc2Q0WFQzSmovcHlFM1dqc2w0aTRWRTAwaitGSEs3UndIZ2prUWlkOTBSTGJhVE9QZ2JIbDBkY3BFRWQxV3J3OGpoK3FMczRkRHBiYzA4WjdXbFJ5RVZGN1pRVXNyRFBSTXhkdlJrcHMvV2JrTzVEaFZwTEhmaFJqUUs2K1lCcFY4clBQeWt3bnk5OFZsZGhBZEovVEhEK1ltYldvVWoxUmVWWnVGVEVDTkE4QXJVUXovVFNCSGF5S1ZzSmtURnBscTgzRWJNMWJmR3dJaGs3NlBNY0tlVU5SbVROa05EWUFHRituZzQwNk1SRzRaakROMmVKMTVPNzF2eE0vRWpEM0pGRXVNYU4zQ0VTT2dRaVlJSUlEYmRtd1B2WHlBTHJpemdReUdDcytIdFZ4VVQvODZVdzAwbW1ROXJ4MjErVzJia29HLzRlYjRaRmZTOFQ1WmNwSHlSVCthcWk4NmRiOGJEcnVyR3RCNlBzcWdSQ25tU1ova3FHanFFUkZoVDJsMFRqY1pZOXZ2c0xTeXRzQzhNT3ZBRmgrR1piTlZSeUV6TDZoaW9jU2E5OEMwdGozSzRNSVJBTmxVOWpycTA2S2t4WUh5b1l6TG1GZVVvUlgycFhrWkJLa2N2V0M3aFZDNFlKT0FibzN5dEZManhobFJJZkJmRzNsdjVWc3Nkb25Uem1NWlYvZ29NTDlaRUxOS1V4MTY4TTlHNHdqU0dPNkNGRjVHcUdmd1d0MDFxM1JiTDRib1NlSjN0blZ2NmczTFhHSXdJdFQ4ZTZEaXZmaXZpUTliNER6VTdmT1ErL0w1dlJidnhmUEM5SXhSRFBORFR2OXNNd2NOd2RUY0lKWnRtZm9rKzZ4MzhhRnI1VUJKSlpvRWJiMHUrSmpMNjliV2xEcEF4Z3VJWUVWNTZXY0JrRVI1V0IzbStYYTM5ZnFtaWNDeWp5M3YzNi81U25IdVVKL2QrUDdTNyt1NVduUm4rc1UrZ3J6c0dMdVgyWkV2MG5sS3Y2c201YVhlcUxvYmg2cWhVdnJ4aXF0alVqVEozcFBZeVVMZHM4SFYzbDZUVGw2Kys2SE9qUHl1a0FNSGhnby9TUWVnM2tFRXpFcmYzNmhBN09yYkVNMUg0Y2RVbU5ucGZERktjVHRjdjg0bFV3WlN5OHNxZUhtdUFlRHpFWWFJMDVsajNiU1BwQ1k1OUNRRkpUaGlwMnFvdWhLalByWk1vNVhncFNNdEIxUnQvTnk1NHBONVptVVNZR3NkY1JwNlExTCtiQndSZytHaTd6OXRBNmNhbGkzVk9ybzJkTnpUd2FmUWJHRzV5QzJlb3JVQW1yN3Y0M3BGOGRZVmE4RjU4V3RxV2RuZVdtRERwRXJvbkJBV2xxaXA3aWxFUUZjdXR1QmY4V0hJdWFQdnFEdWlTbE14NFY0TDFlaTM4V3oySk1nN1EwN1FlWVJ1RUl4bmMvTmdwL29LVUV1d2Q3b0p2ZzMrWDhsa1A4ZTRwelF1NXRNMzJ6Nk8rQlV0TXpvbmRIZ1ZnNGtoS2hkd0k4aVNqWVJXZFB4dHd4OWRUK1lKOUFsdTZCYVd4YzgrbUdZRWt2czkzdWNoZCt6dGE3UStUOWlsd01nc0dLWlZzSUtwMjZxaGJ2YkdIbUd0VnpuZTBWc1R4UjVJekVYaSszNi9sOUIzMTN4VzZ2QTV6dVIzWkR4SWp0cjNOclNYMU5WNVhSY1o3Ry9YTERzWjc2K2dleEF2dDZMNHdQUnErYXZSSjc1NW43eU5naFpkSlIyVE9SWXRhMXZhanNYRE5WMGFBdHlMd25yR2hKZHYwT21oSlo0TjdQRkpldndrQ0wrTkJSK0JSRTZwV2dZQm5ZN050cmVuZFg3enBDR21VWXpQeXZRM1g4TXA3SGVBOVpyRU9Da3hRQzVaU0NtUFJvWi9hNkt1UHlDaEZEemt5bEduc0xHOGxWVW9TOEFTYWtQZS9FZ1dOcVd5Q01kbDd4RUN6TTRiQjBxSlQ5aW9GeU92aURxamN6K2cvREZQaXhuQkhvQS8wZ1JWMW45ZkJublEvTitkL2FIOFNxei93WGVwQ2JjMkVkRGtvWlFWSnoyOVJ6MTN6NDgxRU9kZzAzUmpsK3d0dU1EQy9PaTBjWlVJekNPelA5eEFyaXRDaWRURk9UUkV4dTZsRWFYZWtuMkx5UFpSKzNEL1NoWW5UcENRYlM1V3p6ZEhET1hET0ZzK3hCSjlTOTRuQjZQWVhDK0VWUlpHYS82cjUzN3prNkdYMnFubWRWVXNjbWl6MzBSc0d2OUtwaWUxT1YvYXFPWGp5S3NFNkJEY3luSzRKNWZnQ0lIOFVFTnVReWNlTWhVRnZQc0hLaXY4ODBrKzRlSVdIZXBNVmYyN3VxK3RjTmtyd3VtRERPbmRMd2IrNCsxWTZsWHVkMFRHZTlJeHVQN3VnaVAyaDA5R3RhQW54ZkFUMzdteU5UWEdKUUVMVWgyMDJxMVExK2taVWQ4ZnVLNk5WSTZ5dDIzck81QWQyZ0M3MGQ3S0VmWXlDRTl6dGpXUTRHSitzWW40SzNyVEtTVHRtL0Jzenh5M0JBQ1lmZmxtcTkrK3VFUUlFYjdONk8vVW9TbDRuZ1ZmZlQ1SHJIcmd0YXVBWHNvRjdYcndnVC9LU2tidEx2MzVXUHdONzVYeEQzWlFFTG1lLzdMR0l1bjJKdGJuNEFDZzdkbEVqVnJkQVMwcXBsVGxXTUJ4OFhqR0JOTW5BR1dnaVN4ZjRmNHpNRjN3QzlrMkk1Y1hBckdVSWZPTmVGU3JjR1RUQklwSFZoQk5kZmFJcnVJOHViMjk0eG9YNHZPZ05RTkxXWmwyZ2NZV0MzcGZwUDV0dXd0SkU3VnNnNTVwQ2M3ejlFNzFPelFVKy9RRk5sNy9EN1hlVHdXVVN6QUljVUs0UnlZbkc0NWtPQWVMS0h3N2RWSWVPdnpjSDVXTDVYNC93b291cWVXaFpYZ1QydTBXNmZQR3I4aGkyZU5xbmxoK1JHUDZEUGhjeTZBWGlJWGQrKzZUa2U5Y25tN25rVkk3UTNuTitsRHd6ZWthR1dlUFQ0SzRCSGxWZEFLeHpMU1Nsb1U0ZmU0Y01Xb0Ftei9yODl6Nm1mZG00SEtzRWxMOVdaUGQ0Z2w5RWRWSHBvL1RwZlozUzZmNGd2L0EyZ1pRM1ovNmVBcUxKSWhYMTZIUzJpbm54UWJ5djRTZ2ZzMEVseGlrSFZlUlVEa0dEWjZYOTRmb0loWUg3VXdVdkt1OU43VjRYUndjTzYzWTA2cmtBaVpQL011K3J2aVoyRzkvR0NEbnBCM1NiR0VkR1JZL3dEWFc3YjkrZWZ6Sk5zNnVsL09wMm1mUWR2ek9GZFlTK3pNRUoySzlhZHZVaU1YZk9VZVVXWnd3dlBESkFqQS96cFF6c09EMERJZ2d2YnFzTkwyVGd6d1VCeWxmc0lyL2NGSTNLVjBjRjk3OXg2Z0tVZHBVd2RHMVp0c2E3THBZWWRhWlU4Wk5GZWEvQVIzdmpMZ0p0YTl0RmZET0RVdmplWFFFN2xtaXRlVzVjWmxrQU1DNjRHSVJBNTI5SVN4OUlYWUtCeHpkK1ZKVkYxS3N6TEd4ZVVIV2RLME9kbTZnVDJZckk2emZsN1F3YjhHcy9yejZlYWpLT0tmdEZucnd0dVZ2emE5Qk9Xem03M0dEYWlRMzh5QmVYL2ZMby91SEMvenU2Ly9jKzk2L3ZiUk1SOXEvSGZYcmoyTnQvWE8yK2Q1UGZmaHAvSUIwc3ZYUHQ3dUw3L2RzL2REZS8rZitoLzk1L3VZL2YwdUQwbWVZUjlrQU11dnY5MG4yNnpQTml0TXpWMkEvU3B2L1UyNjkxdjBmWjNHSUdkdXl0K0w1LzR4bi85N01JMFN0YjNuKzUzNjNTYlJmbDJWOXgvdThkL1o5djl6aU9UaEZFYzVmaGY4VG9tandoS2RQOWY5TmgvOXV1TWZPZWxlL1FGbmtYMUhDOThuVVgzLzhXUFpubmtYVTZMZkU3Lzd4djNHLy8xTng1UElGOG5lYlJOOE1yOCswLzNHYnNKZzJvVHNyVzNXK2R6NG9jOXUrdlBnTzdtZnovZHV6OStSRW1VRi9mZi9nZjlsVVpvbnY3T2paTGwydHNtZm5iL2pmdDB2MDVjQU5mKy9iZDh0MTkvdWwrZjhwMDczZ1haL2JmLy9YL29uMC9KZ2Z3RnQraHo4aUFKWlM5SjVMYjhjTGRPWWVTNTJmMDMvdjFkSEhEY3JHY2ZoODE5L1BKQXQ1RUdpc2RKc3MxZHREOFpXVnlXYjNkNGEvL24zb051bHRFTlFSc1VuZEcvZUhKaStXNmY1V3YvKzI1N2l0WjRpWGhuQ1BYNTI5aU5Fdkl6V2kyc2ZpZC9wbTZXSGJjN2Z4cjlXRk9DdzV1ZlpkRTJhWDBZQlluYStpeUgyUklmRlByenY1L3V5U0hSMlVZeE05djZsTkZ6bnB1N2NCdWdCOEUrZ2ptYUhkbm9hbWZSc2V4VDM4M1hhcEt2ZHdjWGxyOWwraE9TTjZHbDc5UXMyNjkzNUczcjJJMWd1UlQ0UTBLWHJYckJlbmZBejRWNW5tYmZmdi9kOWVMMTV3TW4vT2FtMFc5d25XZnJ4TnNWYWY3YmRoZjg3a2U3dFlmdlQvbExhVnpPWXh1bmJrN2U0cTlQNU5ySFVmSlV2OXpiSmduK2ViMUp6SWQwa2Q1dTdlWnJTWCtzS0xDaTNCOHV6TmFmN2lONnU0TFF3M2ZMWDU4aVAwWC85KzBnL1BZd3BEZnJuYXM5L05KSGxIeVRLQWNDSmNyMjZiYXUwSTkxN29XSTRnbzgxUCtmdlM5clVsWFoxdjB2ODNuSFdZSmw3ZW1KdUErRkpTaWwxQktWN3VVR2pWTlVVSGVKRGR6WS8vMUdqc3lFUktXcmNqWDduSHBZRVhPVmdwRE55TkY4NC9zK0ZoN2Eyalo3MFQ5K2JIZmtHekNmSDNRUy9kMGhlZ2xXOW9GT05ab05kWGVNWUtuYjE5dmdla1QyOXNkaUc2bUxYM1NwMHlINlFmNzUrekVJOEdPUSs1TjFmL2Z1Vnp2TDNZWE9hc3Y4MnZXdlg0L0xpbGw2V1pjdytxbnJLd1BiV1FUd3EvOUdRK010cG9zQTFnSitrTzJPckd6eWJEKzhSV0RIZENFekJoSDk2bTYvMkI3ODFhOG92VHR0RjRHWERBSWxiYmhNdjJIdlYxTll4ZjJ0dDkrdHR0SHRtcXRoTFROanlGZXZPNjdUZnE1cERlbXA4dTkvL0tEZ1RiS3k3Q2kxeE9IQ1c5bndocTY3T0J6R093OE5pTHF3UGYxakZTM2V0eTQ2K0s2bk5IY0xhanBiMkhZZTlndVhUTWwrNTkyWVlIcXcvaXRBdjBvTkpsMEEvKy9IWm9HZW5mNGRMZmxzanJJRnYvOVk3VDVXVWR6TFA5aitZM1ZDdS8rRm5zL0wxU0g2aU5rZFJERkU4TTc3RlhyVDkyMFFwM09hMnRMc1JkT1pMN0lvcGRPN3phNkdremQ5Z0tZekx6V2I5bi84T0I0Vy9jdnFFTUh1Z1VmOU56MTNVdlBhQzFhTExkM1Y4QmQxRjVEUnRJL2VhckYxci83djVZQ3Z5VVlNblUwSDhXTVhra0VMVnVvQ1cvcjV4eXI5MjJJYkRUMHlMN3RnMFVOWDBkTnN0NmVHaTU3Y3JyczdwczkxUEN3KzBEQXkxNXhXaS9QaUkzdlc4OEtoandVTEpLMHczN01iajl1T3ZOUjRMMGE3QU5rVnZDUFFENEt6Z2E3OE9BWUw5bThMVDkzdG9wdTFqdzcvRUtybEVBRU5OeTZSdXhtdWQ4c2hrT3E4UEkvaTdyOWN2bnNjR2NyYWxyVEluSFpPYnVpZXJJSHNXOXRKTkg1MVQrbDE4ZkNBWlp1QURHYjFEckpQT0lNd1hJRWU1Y3JVMVEyV1ErcjRqaWpFRURGdDFiMWxqRmZ2S3lFMEFkdUZ2K3NPWkdpdXdWanE0Zk53Y0NEVkpKblFOTUxmVmlETmcvN2RreFBvamcvZDFRaGRqNmxqWTJjRm55M2V4TWdmR1h0aHBPM09vMW5nNlh3L1dtejZrYjUraWQ2bm5WL3ZxKzdMU0d2OTYyMzJjelBjdGc0a1dseGhla1p0NHVtWEE4MFNrT2RoZjl2SFhaWERBM28raktjdWZyNWZSblovYUhoWjc1YUxXTWF5S1dqOHQxVENBKzUzTmcwVm1oamdzK0JwUnpSNGYzdGYvVHpwM05QcDkxaDVHWXF0ajFIeWMvOTdQRm45bXA3VHNhSTQ1ZmVWOEU5MmJ0eTJDbXdOdzlVWnBMWTh3RDQvd1dmR3lnY0NKRGY1aWRhQVk2eC9yaWM5d1h1TE43L0pQYms3b2xTc0dDUGllNzN5dWJEMER1ZWd2NHVIRmZtOURFTWVjTm45Y2hSdkplT1h2VjhtS0s3UmpGQ3Q2MExMVU5jMnJFRy9BK09mMGJTeDE1NXcxWGl5R21YaTdVM1djZnBlVjkvNVo0NmFEYlNUNnp3My9uMG43RTZJaE02ajFpR2R6OWdpV0hQMERuUzlGNjlQbVNGdm90blliRzJEbk5aVzJkbTZkWHVQVUQ0NS9DVXc5U2QyWHE2YXhqNzFmdW1jc2Z2c1JpZno1bm02dUJMU2czdjdscVR1SVpzV2lvZjVyUzJxM3RkWEdwelgrOC9FalZHd1AyeklETjErSjdXZlcyYVBzTlM2aGU4ZzUvZVUzbzNSOTFtOTFMSTVaYTY5cFUzK2c4Zk5NdnlXRzRxNGUvM210d2h4RmJJaFlkQ3lkQzRwZXc5bVhiR05tc3haVW5wZTBmSGVXS0NWMlQyYStnWHR1ek1tUHRMZ3Q2MVFQTGo4bk5sSGdNUExmV2VSbzRDVU0zQjlyVDJCeDhVTnRiTWpCV3Z6empxeDlVN0xBajFubUlQSTFqdDd4OUFpZE0veDRIcVAzL1JIM2E3TnNIdHlKTTEzVnN4YXdNL3V1MUl3STdyRm9oT3FaNGNQanQ2ZzBUM1lTblBKbXI5K2J1M0pHOGcrYVRSOHNOM0Q5MWIxRHYrcE5jZnNPNGJDbXRKMHMzdjNiRS8vdDY4L05UYjE0SmhTQWQvTzA5N1pxb0hGYXpFZWMyN3ZoRUhrNlMzMFcyZGtMeDFkZkxKMUR2c1VyMHRlZVgwNTN6d3ZhU3hKMFYyM1orWEs0YnNIU3hlUE4yc3R3N29LZVVMSjRyTm1WTzBYM1BlL1dOdU81K2ZnOFBkc1gvSGNlQU1aa0VFVzltZnUvbDZkODZiVUp3d095Ry8yUjdvbGpPYm04VDFvZll3NCtKdjNGazl1OTlRV0pOMThpNS9mK2p2VlB0WW4xejZaKzhMWUlmZDgrMFU0LzhRWWJJN0dOSEttTFc2Z2lZSm41K01GZGg3WGppUW1iZ3YzaEJYUC96WDFjbzRvODl0MnByNElnei8vcS8zMURFSGU4Tndqa2h3TmJkNnQvODlVMGhyRmpoM0huSExQNDE2clkwejk5TjhvN29WNEdNWENXdXNxaGlSalNGQWNzN0xmTHJGUmFROUhYRC9POFF3bFVBMGZ4WGZ3ZVVNL1pXcnA0bWJHZHc2TFJyYWZwWll2aVMydW52V1A4VnR6OXhhZHJmbmxPS0lzWHN0VmJQK1g3ekVXdFZrcnppSysxV0tneHVZY1VBSmZPNE52L1FKeWIrM29yYjRjRjZmdlNtMHVFeXNCY2NoZlAvL3F5ZEhGdmJQNlRKNFA1L2pleEVPVTJyamcyc1l0bi9VRS92M3hOdnQ1MStaNVVyMGN5TlU4c1NRNkRmTnU2ay9pWjNtTHBIOFl0MXM3UGU1NCtEbTVmNDZuNStUWE5Qam51TjNhL0JJN0Rub3ZjOHFGa3lrbkdkTWRmaCs5SDFtYmZxU3U5OWd2dTE3WFJEcDZKZ1doaGVaTG56Zk5EVHI0L0lnY1crSVNZN3I1bHp5NExKaG5iUDNTSjdjK0VTUG4vK2YvdGhJUXBOWFkxcTNBazRLb2VmNlkrTHBjdEhNTXhYdWI3dEk1TUl6RFpmU3FkcTNlWkZVUi93RlQ2SVNRNXR6NHBuOStMSWpzNWNubGdYbTIwMkNOVXhtZytya2tjcDNKKzRFMTBBN1d0TDRmZ1BZZmNIZm8zV09EMzRwTXcrODdiZTlZTmQrM3Zvb2ZtSHcwKzh5emttc25GdkxSOWM2ZHZHZHc5Q1J0YXhuREZZNWxnMk1XeS9ZUDVMbXorSG4yc0xNSjJhU1dyU3R5VmYza1RpeWRlQkxZdE9wclM5ZC8ycWQ3WmUvdjV4T1p6OHZ6aWhMbWhtSFBvNG9ZY0dWdXRiMHpVTytkTDJWNWdWenNWUkxUcHVmeDlYZlljLzlPekZneERwOGVEM2J0WER3OWlJbGY1VkRPa2hHdFJRVjNZOWxiT3hJVEVvK3kvVmhaMzVKdlpIenk4alBYNDArUTJuUFlRN0VYaWpmMzF1TzhIYzl5VTdKWEhsK3FNZkJkL09XMUlNTGNlMk9yOCtkRDZrdmU1RXlZK09KOE8vKzE4aTZmZVM4MmZqSzB2UnZpL0tJZXkxanNwQ2Q3ZDlkam5Wd056dm0xVEg1WmxrZTVzMjVmVW40bnVDN1VqdGpmRjV6aDF2T1JYMEhxazZIVGx0ZldWUForM1hzbmJOZDlRTnJXaiswQ1o0dHR1QjVueEhNakhBdWZUVjNlTzNDV2F3bjJkVmgwc096ZDVGblM5NG1DaGZIQWVsSituMzlZUm5CQXZ1dVhjemtGNDJqeldnZjIvZ1BpbzF1cHJrYTV0SmE3eFVJZWM0eGkvdVNacGdhTDNuOW1UaC96bUhSRWlMTjZUWHljN3RFSlNaZnYzVDE3ZDkxY2Y0ZU5VKy9Za1lveC9GcU9tUGhEV09ETDZtRnNBbmwzaUtFdFhNL0VaMXo5TXpGOTc3SXowYjZUMDJEdFdQcTdGZmRKSmJocjVWUnJuSzkzSlVJYjVPcytGeStUamxZTitJeWFyRjhpblZvZVE0YmMzdGxjQWlmMFdqWjZsMWZ4c3puMXNwd0pTRlpQOWFlLzNLOTFlUVY5L3ZBY3BNbGY5aWllbVZhczNid3Y0d1htUmpuWU9uREkxTGN2MkM2OU9sSUF6QjJQZmhmM2h2SGg4YjlCM2dFNjdScnNCZDdXdFRidDVHMXdIVWlEUWwxZ3JoeE1QWWdhWEFzTUJSUCs0dHZZTjZvM3Q2SElXV2grUXFYSmM2NGRTZHc3aGlLNVlUZXFxRjB3L3RPUTFGZVZOUWhmR2VySjVyVWptWnRON3YrM1dtSVphRjFacHh5MkxQMzlZR3JwS3ZKUDE1Nm94WGFUMk43UU5tZ3RtN3dtdUszQ2RjM0dqMlUySTgwVC9vZm0ydXZXTjY5c2ducHd1ZVpuaThsM0l4T3RqV2JQNlA4WjlmdXltc28xbWZUZllLNGpFRDV0aURuVnVRNWdUQ2RpdExpTEJhVjVRY0FHTmNTYlloSFA1SDMxODFTQXhRamNqU0kweTA5ZXdnbms0ZzdOMWpSaHM1a2FTdUxwV3Z4WjdDTXJYUHNmdXIvendybGZpZ2RoVGQzNDI1Z1QrVTZzRy80cG1NTXkyM3gyMmtvTGsvV1RITk4vRUQ3WVJYYTU3WjNjVUozaFBQM2s3NG5CQ1J1ZUhXbU9Zdk5wUEUycHJTWjFtYjkrdjJJZmJvWTV3K3ZQTy9SaXFKd2oxY01iM1ZuM1I2ZWRDaTVrZSs4dlhmdkVWK2czWEN1aEdqaVMyR2w4emlYOTZGM2pTSjF4bjlVWmV4Vlk5NXdDNkg5bVBpaFYvUHdyN0czSzVmNlhqeDFsMkdweVZtTCsrZnExT01vUFg1RTdLNndCZlRJL1gvWHVlYXhYZzdYemQ4TlUzcTJabVR6Z0FCU0hWNFA2c2FjTU9ESU5kQWkwM3lIZVJlOFJnS2FGNFNMZlo4NzV6bmF6TW96UG56MFdmem1aZCtwWjdCcEMzLzAxMldOeSszLzgrTFhDclg0cE42Nzc0V1g4OWhuUmZXSXZ0dEhITWZ5djFlNy91dmJlZGxiQktscmQ4T2JlNVQ2U3hMT2Q1eElzNHR2ajNMWjZjclFNUGFkS1dtanJuWDBCSjgyMXhEL2gxTXp4ZjBRV3J4MEpGOHpLMDRNRGNLWEFiN1A4VE9aNXRCNG1vL1VMeTNXek5nM0JOOFBnZ0hiSk5adi9sWHJLRzZoMllJM1hiY3JCVnZMOWxOOG1lMjRVM1cyZHRyeW5YR0pZcGovakJDU1ZnNVJMbFhtK0R2a011TCttS2Q5alZpVmF6SUZybDZ3YTRlQVpzdSs4N3BiWGxTUnlud1R0QWsrLytPNDYvNTBGU00wcGEyUXRXRDVYZEoxSHVaRzJHUmZhbGFVSEJKMjdVVTdPUUlzeXh2dVhhQ2p0RTRmdlRFeEQzYjJ2WG9BdjBCdUF1a2JzdEMxMEdoMU5mcDd1QnNybGcwNFBENktUenRyS3FpeXcrdDlYQWowOVVoNVJlNnVjbkVEd1BXbjVQT3gxQ0JmaCtJZ3N0alhZM043LzZ1OXdNczEyeTlTU1ozeEIwT2s2Uit2eGRiY2NiUlVVZlhEQVF3WjhlWmVEcGF1dnRpVEducGl1dlp2Zm0yTCt2d002ZWJQZERoYnFlVGdnRnVaYytac3JUKzlzMEQwbXVPcVljak9sOTZUY1M2S3dkOEpPWUwxOGZ1eE12bnQwMjFxRWZ1UG0vbjIwSHhYTzBiWFlQZC84Um9xb3ZPTC9ZaFJuQ0FjbTZSS20vRXpEbm9DOGh1TkVFMlJ0clFEU3h0SDdPVjVZUzlJU3N5M3YzWUZLOXZrNXlsdjEvQjRDSGpqTURVUlZKMXB3aWtuZGNDajFzYkpCT0lsY05JZUREYXVxY0J5S3dNM0xNTDBMT1o3Wm9jVDV0dDVwRWZuSGt4UE9seTc4UFdPM3gvdDhjN3g2eGo3bXBrUW5pK0FQK3psbSs2VWxkZEZ2Z1VTL3FWc2hlRGVZSjVqcFdIdGlUNUhjQ1o2TjV3dmx6bUk1em01TzZPb3h4Zi9Cdk5EN3JJU05wVnQ3SjlRb2h6RlAxNk9sVDlLNWhYRWVxRHZiR0MvZFVEdTdvWmFnTVNHY1prdUhON0dhQmZIaVJzczdGV2lSWkh1MjQ2WEwreWRQdjJ6d21ZRCtOa0gzWFR1OGQ3U05mV0QxaEFTdkd4RTkxNGs4RzY2Z3R5ZExRSDRZOHRIVXowc1BsQW5tQjVDN3VWZjVsamgvTVJWaVM0ZUladW5wbmRqU2xaUEZkL2FMVU5zTUIxU2g1ZWxPVlZ0UXNMUm9jTFRDbjg5REtjdG1XWHpRWXJpMDF3N1BSUjQ2RXdlYkUrRzQyNXRicmVXMDVXVEVxNEVYYW9kUlc5bGJNZWU3b2JLekRUVXcyeXJuaHZNVHlPL29lQ3ljTFk3T1JpRzNHVElxSSs2Tk4xZGtEK2g3NC9QN1pnMUlhdUR5U213YlFvdHd3djBjVGU2TVd4K3V4eW91MC9RMzZIam4xZ0Y0Wm5pT3BxcW16Rm5lUnJwdVVnOGZmUWFmWTQ3M2Uyc1VkM1pwc1JzTGtXbHMwSHlIbGpHa0NpWWhWQmp3N3dWcHAyS1BxTmlRYXRad29IQm15TzJSemNESUtDM0I5dVBuM2QrYzhEZ3pOWlRrSU9XTjFDZDN2enZWbjlEM0kwdS92SUo2M0wzMTN1ZE9iamlIWjNlUzNaSjA5aitQNHU3V05pYVpyOFVySjBmbk9DY01Xb3RwbDlpbVlPVWgrN0Fkbnl4SjR5MzlmSEw1WUR2U3hkamtmZVN0cnIyQkZsdlRydTlLbXdqV1d3aktZZURIT2Zwa0RlZWhNWTZBQjNFd3ZsbmI5THlrbnZXVmJidnk2ZTVmUytmMDZscDYvdFJaZXprN1B5ZSt4UkE0cGJHdE5FbVcyQ0wzUlgrelZvTHZySXJzS1A0dmw2VktkdmYydG05SjNUT00yZnJlNTNlZlYwaXZXWUdTRHFqYWVieS9kd2kzSlQxdjBUcDMwRm5FUDRGdHRGUC9BZnZGZHhGQTJLZlltY1lFdUJDSGtucXkwTjZCZGRsdE82dW4rODg1eUVXSno0WDNwcnlVb1RlemtWODJLM2h2UEQ0YnkxRFdiaGpRTVZyT3NPclEwZUxRUFpRQXo1TzNzL1FuZkM1TGpDckl3UFBSWG5YYXdOdlhjbUpoWmQyek0rd1pwOHRnVCs3dXAvUWRySk1iY3I3M3VsdkNIcDF5TFZ2bmdzSjNybHpyTi9hVVpyL3VyWmxDLysyOTRKbHZ6dVcrekRtaGVzL25CRnVML1p2c2IwVEZpZGcyMm1rbG5ORjZLaHFuT3U5cjRxcHd3VnE1blh0Y1JlYW1scUdBekc3MnJITGd0cldEMTROOUNjK0pJbmtQT0pORnpqTEE3emtOSlp6NUxGNmIzWGdvK2NENWl1SUtsOXpMVGFYaHZycjJ0ZGdOTXk3U212dGRkTGZ5eWNWN1BYQU1vYlVBaGJMMDJmQzVnbXlUcnF3dFhkc1VuUm5OMWlMaFBqWTA1Tzg4bDkzdlpuMko2WFhzZWdJZmgvcHgxdlJHU1JKWDc1RnZ1aXpmbzlmcXBEYklESElvMW91UkQ1WlZkNTRlTUE1Q1ZsbDZMYkpWcld3ZVhzcjN3LzN6aXQwUEhDZ0IxdC9MZUUxREJXNEthNlRsYnRFNEJ5SG16aFhXSnRoRzhRT2RXeDdmUWZ0Nlp4c3Y0RFBUL1VPMWlDcnNVb28rdVAvODNTUE5sdDQvNzlENnh0Vzg0ajF3Yjk5bjl5VTVIQlF2SldpdmdMendZTHkwUXJSM3UwZHJLdmlRYjJsUHN2ZVRGTTdkeWtHcXZYTC9kOW16SGZOQTk4WEpkQ3BNVXdSWDBmNnZkZGFudjNNd0RhV2xEV1RmMlNvNC94RkF0MUxwSHJzM0xyOTZyYmV5ZlFLNUEyUUhSVFUyOVU1Q01ycHpkRll4L2cwOHozQUF6MERINitTRUpEZXpFbHB1S0I1ZEhvOC9pc21zclh4Qyt4VGlWT292Z1gwVmowNWIzVm5HOEZqK0xpZ1dJN0ZjR29jaG41YzV4d2ZhMFpLMDJCa0VXS2t3dndaMnB0N1pJanMzN0FreW5pK3hCZStFRlNVL25CRDVLbWU0bDdNU09QQVpZbXd6Y2NlTzBMWWw3VWpHUUpqM04wc3JEQUpIbWl4TkhwMEJIdkwzMEg3Q21kMkJDdnR5VkdHYm9NcWdpNjMzbGJBQi9RamNpVlkrVHdVNW5BTC9LWERiaW0veGY5QjYwYlhFNWNVdHNTWCtVUEk1UnhlUFE2eXlER1BBUE1NUzYxZ29Qc2xCYkpEUGJ1dVhaQ2lKSzZldDBYeERiZzFWamVHd0o4eGgvK0c0ZVFVcXo2djA3S054WU1VYVEzR2JQN2IwemhaeVVxL2pXRW5NcDRwcnl1UFovSGV6dUtEdkJVNm9VWDcxUDJaZWVJSiswZFdCcFhjQ3FnOTJGY3ZpdmRQclpMSFRGTzBUOXZ2WXQ3K3p6OXNtN0VjTnhaKyt5MnNiRklOV25hRTR6clRBUDBtMVA2Wm5yRnFlVS9qT2pSR082ZHZJSDBJeDQ2VXpmTzNISStUYjBtZTd5aUdtNXdvWFBSblRUdEhZdzMzZnArZDc3NGZXOHduZEg1MEw0TGRQS3RkaDJ6YlVIZll2OFpuaVNUK3Z6eFJzQTVIUG1aNDNtYVpOQTN1eGQ3WVRYbm5aVmV4UDB0RTMyeTNIRmQrbFBrZmFwVlQyTEdoL0cwcHhITm8wZDNQdFErbGlBbkVvM3ozQ21iMkZuTTdaRGJ0Yk54UWpOQWEyUGw1U05YSmtpMkZOaGVyZUJGMndOTCtUM2d2T2ZQdzNZUHZCNTl2VDFvM1RNNDA1OTJxc1kxR0lIVjdsVEI3eVBzZ1BnTXFyclZ0N004Nzl4cExrTnBhT0xuYlFtRmpJYmsrRllERkE2MFJGWndkVjRTYUt1VnhnNmgwVTl5WVFQMUlmUTdMMmxuN1pqRjRxeHhCclVmQitnTllZalUwOG9vbzZsTVNZakVPQ3hoQTZwS1QrMG1wclBySzlucVNoWjBMblhLMnoyWnFTNTU4S2lTMTFPVGdYd3ptYXMxZFQ1d0tucnlCL01mV2Q2OXQwL0w3RXR1UGNkRGhmV2pwMzlnYWJoamE5Zng2dkp4WHJsVUhvdis2VzQ0cTFtblptcjNkTEk0aUVrYmIzUjhiZWV4UHB2Nkg3Lzlmb2RlKzlCZm0vR2RQTmIzTE5QVmtaZTZGbkliN1ZlNVVOdWNtNzAxcFBGZyt6Tm5UVXc3NGJzbGNhNk51ZGx5cEJNZ3hGN1dqem5aTlh1VjhFcUdKWFBkdG8rckxTaUlaZStmcG9MWWNiM0pFd3JMeW5vRGxoZEhUYTN2R0I1em4rYnVPeEJ0OE4xeDl5UG1wd0hQWVYzOUcxdzRRWEU2aTVyRUJqSm5UNG4wZkw4SDNIRUE3V3RMTjIrTmFwTXBlYk93UEVwNW1rSGEwMjFFT1Q4Y3lzOEM5VFZNVHpVSHphTVV3Vk96M21Na2FMZ0dHM21QM2NHYjA4bzg5SVQ2KzdZcnZZL0dzVWIzNTc2L25PWk1yWjZUWGFJY3I5Zjl6eDNsYWIzL1JXUDlMRDdQcUg3WmxCMWgxYU1vL1JVTHI0Ymx1ZHN6NnBobUtDU2RrMXFjLzdWckl1NmRsVTloM3ExNVI5QjlaaVNYNFd4d3NTUVc5VTVCeEk1Mk5CN21vWjJXMXRaUm55MGNMNllWZ2pUT2Q4dDhkOVdFWlFhSC9LbjFONEd1azVuWjBJYTlwd2RFOUdwdkZ5TDc4Slo1aW5jNEc3SFRmSURUSjU3eXkyUFhvNnQ3S01JZXhQQm5NQk9wSEVqNlBLNnpqUFdiZ1doYU9sSTUvNHVuNTZYbHBTRUZ1NjBvSmNlM3U0TkEzcTIyZ2tkNFRpL01MY0NqQVZtOGJrR2RrTTczVWNWK1JncnVyaXR6bVlWTnVxZmszaE5WK1BUc2V2N2JUbEQwZnErbGhuVTJ3TkJ6SUh2cHYrbEt0eEZ6eHphVDJaK1I1bTNTNnZCZFMyNVVSMzZ5SDNJdGlMeDkyTDZnU1crdUwxOGdFTTIwSlJ6RWwxMVFyemx2Qk1rOEw5emVwc3ZYM2FGa2thRDM1OXFEVElhMmJYREtYTDNzMDBqbW5zUjltUGFYMWlBL1lMbUxmU2ZZcldIMi9wbmRKWWpIU0RQMWZhMjRyNXFMYTNRaG5lNTdsaTM1ZXNyNlk1eFR0MXRkSThJYzdMdVN5ZUN2c3o2THpiZ0w1V2U0eHpqY1gyY3cxNWVsN2JGTTFEbzl4Wm5UbXB6SlhWR2x1TU8vcENuUXZ5TTNpdm9yRXR6Zy9mMnVWSi9neEo0enpma2M0MytEeWEyM0VNcUFldHJDbTczb3JqSkRQVVFzQ1lwRGlKVGpEcWdhK2FYaitVdWpIZ0kvLzZQWlRiMDdYdGlaakRDa0tlQ01VUGxqNDVEQ1Z4NDdTRkZ2bjNDbkpwUGVLdmgyb0E4YUFlSEdGTmZtVWRZTHpnODFkcUxPZ2VMbDljNjYzNUhMaWVPY2M0dkMvc2pkalNzVjdxck1iWlZ1ZlpQRU1Kckw3Y3FUK3ZXbUxwYW04eHhmaFdsK1Q0clRDSTNmWUVHSzV3ellqZ0RPUHowbTFyYTdzbitHNE0yRFBmMHkrdFVWczR1VzExNjRaYU11STUzOWFMNGw4Qk0wdVUxSGdhMXZveG05UE5HVnhlZHh4TmMzN3lXOUhaZmZ2YnJid2R2ejM3STVMcjc5d3lvSlNjOVFXZllaOWIyN3l2Y0YyU1lvZzlxUnVidWhmYy9GM1BNU1prYTVQbU5KTGRjdEZ1dmYzNDl6OCtoVXlQcVJETy94NThlb2ZCbnYydGNlcnpxeG82eEl2OWRJd1piR3N3cGJpT0dmb09YV3ZTaFhORDhWRHkvZ1RqRHZnanpwSEV1UEM3TDM4V2xsMEl6TGh6M1U5d2cvMmUzTVhpZndyL3plU3hPNG1lL054TmVoMndSYi9QV2l1Q2FWKzlhYTBVWjMrTEM3K3lEM1dmSVZjUFVwRHZtT1ZlRE9SbmNPZGJqTGk0dllQZEIvL3c3NEFMbjJmNG13OUwxODV1ek9RR3RtTUdjNmR0aG9DamZJTGFtQlArelBiV0ZPY1c4Tm1sUmFPVklIczlBZXZpRDhhUVQwQStHWHVPWWR5NTVwdjhFdThUdGljZ2UxZUtUVnlxdW9qT1BPWnZYbktORjgrWUh6RzJGdXZmcGppakJNNUo5bHd1eFQwSmVkM25tL084YmgxVUVPYjk3RDVwcmVVR3A5WmhNTnQ5V292YnV6RTZSMEU3SDlrdW90ZWQ0VGNKenE0S0E1elZRRERPTlFac1dRN0RUVlRNNExsb2pSQ3pYWHM5bkxOeHc0N3YwTHJROUF4MW9YdS9DeldsZ1J6Z3ppeUJjN1p5WVBMZHJSTUd6NVkrU1dzK2YwZk1MOHNlV3VnL0ZNUUFSWG1idW4wRjBOdEVNQnZwYjhScEhZdGRCeGhIanVaSWxNVTVOOG10ZmJKdTZOckk0Y3dMTVBwVXRZWmlGdlpPU1BHRFVQT0tIYjVGMW9SMnRBYkN5UVo4T0tsZEFoUFJCUG1sSzBjUFduak40dk1ON1Qvbi9tKyttbm9uclo5NUJyYUpWdS91ZDJWbmxhdmIzVjN2TTcwYlcvalpUKzhyZ2FpMDdVNGozdHQ3dlZUci8yVHkzY2d4TkZDSmduVzBSWDZ1ekdIR3R1N0dNcXpBNlhVVFczY2owNURYTm1DK2xKWm55TUdJRjgvMmxFUHJqYWVzdTI3Y2lheWVBcmJkalRud0RacjNHbHpweHpmQjFRNlVzNlYvQWl0T2JiOEkxMk03UEdBd3FZQ0JoRm93ZXliY2puME4vT2gxck44QUg1alplT2lpRm54a0h4Z2NyNndPeGdmb1ZlQ1hjTlpZaGs5N1d5STNWU1Y4K2l5ZUwrMkNmMThKaTZMYTB5SjVPU2hyc1h1bEZQSFZHQ3N5RFY4bThkcHluQlRVSUtGR1RONWo5WEw1WEx4R3NLazk3c1BUWldUckEyVDdSenIwVmticDgvTGFMZmF6dkc0VkliODZONGZueHV1YnhrNzNiR3RvR3RyQnU1c3ZMOFk0RFY5ZnF1MjBtTmFoZDZRbWtzYmJ3NEZ5b3ZrcXU1MStiK1B3R3NYd1lmYnc3UVJkZDdTTWd2eERpczJFZUg3dEdYSU12VGVTSEZnaHRtY2U0RU54UGdEM2VIWFd0bjRQeTFlalhzRmlpaHJXcDFJTUU5bUR4TmNHUDJEVUU5cTJGQnlzS1l0bEpBeDlQU0d3RGNCVkZ1NkhlZlplY0xZNTdlRnkzbFo5UjdvVW5BbmZXTnh2TE80M0Z2Y2JpL3VOeGYzRzRuNWpjYit4dU45WTNHOHM3amNXOXh1TCs0M0YvY2JpZm1OeHY3RzRuL0dycjdHc1p1dlRXTlpTckVIUjJtb3R3VGM4LytmZ0VudzdPcTcrcDRNUmJMVEo5Q0FaTVRMTG8yMEdDa0QzNlcyekpMelZsaytlOFlJT3orTHZyeWlnbGs2R3NJWUNDTitOMmVUZGlDVWFJRWJGVGtud2ZOOFROZmsrUVI3K3JBaGdRTi9wUGltZWo1eUZQZm9NUzJiTW40ZEFNYXNscmlTdU1SZ3ZJN29pWXg0TnBXdTZVU3hGTnVHN0IwL25tS2I2WXNJMW1GY0Q1TkdERVphbnVnRVR6UFR1NWt1RWVKS1BITTViUXJ5cnZ4Y2NGc1dFZnVHdFljK2VtU1JEbWo4M0c0QVQrbFdhNk5QUU8wVnVSbkJIMTZ4ZzNYa1BObENseitXdFJkOFpDRHR6MXFmZ0Vsd0laa0RqVGxzSW5JMDRtV3BtTXI4Qkpkd3ZOS0gxcGMwM2xQeHFiQ01ETkZkd3d2eUt5T2U3S1A5ZGxQOHV5bjhYNWYrM0Z1V3hyUXhtUUpPZEZWT1FMY05Ta1Zka25mUnMvMXdCVUZ5YnZIYjIrc2h1aVdPbnJkUXZ4aGZzRVd3amJ1ODdsQzRCQU1BWThsRGlsKzJkclJZTUI5N2VrL3hUbXFpVjBMVjkyaENEaVFmVG9sQkdZQXFBTXFtYkVKRDcwVEs4d0YwOUxiV00ySlJ6WXdMdUxDeUFzRW12K1dFNDhIYTJydXlRbitwS2w3MkZRV3VIeFJTSTEwaFI2SEp5MitOalNiR2VTU2dOdWZINTgwQnlTOUlPRmk2eVRSeitzamZibStKaUxTbEt2Njhvb2VyODdlc0oxNVNjRmZraUowY0sxb3VwNExzRDRZQ2JOZGdDRy9WemNXTUNlWFlNSEZrSmthMTdNYllqTUphK0UzWmJOalRxd1ZxQm9NV2FQaTAxRkVEM2hDa3UvRHdkQ0FIVXdkSkZucDdOSmVSbk9FQWE0T1pJVjdyNDZIa2dZVHBBL3FRQWR0UUp4VzJhQU5aYlJYTlptcEFhVFN2R3VkZGF6a01OQ0hHLzBKeXdZY1kvZHRwQWRsb1d2Tjc0UGlxemh0eXdDL1lTK3p2K3laSFVaQ2lKeDhXVStaMVZicjR5OHJ6aXBxaTIwOVlPVnZxczh5WDJVODlMRCt6d2VXa2JtRVFOaWtGUTJDV2dnSW9taTJzUzZ2eGNlOGdIYXB0R01MVjBzLzU0OEdMTE1qeC9vY21CdFNMMmdSUnkwODhvZ0dGQXlIYko1dzZLT2ZSTElXRmczYUo5alliTTJuYmtOaUYzbFdTYmRvb1NjcHMvaTFpdXJFR3pEcW1jbzR0SFUvZUtmK1BXcGltbTN2RXRYc1BreUtHMXQ5cGFuUHIyakowZzU4eXpxYytYVk5iQmpaK1dVN3htaXh0MGRlK0k0bE1MTjVsaEVsUlNWR0hBWjNqTmZKbDBrV24rYVhXUFRtRURWaUdBN3ZyNnBhbXJHL0JuKzUzQUczZ25ONHpvR1FOeGhqa1ZKbFRpYWM2SjQ0ckVPTElaV0RZd1BTZkZEZkU1VDA1NDZRd2wrRGZiOEhNZ2YyTUEzWGo4RnFGWW5yUk9FMktwM0VaeFkyQmI0QnFTVmI3T3hYbEcrdGhYSnRvVW5YZmNucEJ6QmlieUVjUzAyV28ybjU4eFdDblVObVZyaGdDV3NtTHVTdWd0Y29BeWRXY1pja0NCSjA0NEx5MUlYQ1h1TDhvREdySUxrcmdvMXRsYjEvbTE2dVQyODFEaU9KZkVFcWIrdERSMTd1UlJZbWtDMWxSbUwyY2d6Vnk5eEJYckxQYjBDNXlabG40SlJ5SG5lNUt5czR6eFR1WnVwSW1pMzlzWDh1L0lHUVhrNzhiaE1ucFZ1bS9UeWZhdDJPOEpGZ00xY0hEOG56UWxPMld2cFlWVUl1RzdnVUtPMUYvT2tlOHFlYkdsS2Vxc0J6R1diNFlsQksycGo0MzNyNHNiT2x2NG5sM0lXNWl3ZG9nUExtbWJFZXhKN3VUaGVCV0tkQ3lodm9YT3E0cGlDWXJ0eStha3NtbjI3bmxtSmc4c3RPVUFza3BwQWJjZUFMYTBrR0ZRMnlPMkhKN2JtK2NTUWdnS1lLa1luMXQ3bmRrSU54YjJxZit4MVNJekpJMHpFQXRkOWlZdkpxT1ZNSWVHVVFxRXJaelQ4WEk4eFRacnZCSkN4bmJocGhtSnlwdVZGMjJ2d0NiSnVIU2ZjUDVDQ2lKUGJ6MFBYemVkY3J2R2dGSW1kYzRCeURGdnk4Q2xqdFJkbS9vbGFMaVhLOEVvTTNKZkZnRHA4SXJ2MENJdUJ2NFc3M2ZrNTA2Rmd3bTVkd0RLdFV6ZHhXQ1VmdkNxVGErYWZhZGNYeVZ6WjE3OUZnRUxSY2hYcWdLQU1QZDh4YVRSYW1DMFZIRVVhSE4xMVhxNldWTTQvL1dhZm83UGZITFdwNFRJakIxalFaVEt5WldDWWhEdmZSdlJLZ1V6NUlFVi9zallDeU50NytreDkydTBFY2ovRTE5M05Ya00rWW11UlU2N3VMRzd5QmRGTnRqZGJqS2ZRdUlDUisvR2kzcCtSZmw1SU1xQkJXT2M4eXV1NXk0azZ3WFdJbHRmZ2ZsNWxRZjJ0TW5jOVBtSGtIUGZhell3TE4rUmdnMlZWeXdIVUxReWdDbUtJVExTQ0g4NEFLazFacDIvY09PWnJOall6MmlwL0tZQzVDQnpEdmFYQWtjeWo4ak9tYndmdVBGeWF3U0hDMXBYZW9MQkMyL2k0V2hvQjd6VzRzMXZPc2kwY2Z2ZjQxSWZvNVNVbzJBdHZhTnJpTzMzVFQ0Vm5FbHphM0o3ak9PdEtjUWwrTnpBTlVaa0k2cUF3NWljQm5LWktqcFhYakhoQ2ZnUGU5TFFjREN4QUJBbUtXQnJkVlgydjU4QnA1VFhsN0wxZHR0d0U1U0NTellQV1k5U2w3Y01PUWJBVzlKTTFLRVNkTnRuN28zUDlNZ3k1SzJsWXlFZWh6YXBRak4xQnJRcUVXWGE0bVlScGVYd0xiYk9jTUQySEoySktiaDBaeHB5QzYyTnRNYXpFdVFxUDRIc0oxd0xvRURMRmZpeUc1eGpGdytGVFZXMXhTQ0tBUjRFaUJ4NzRUenk5QTRCNFhPaHJXc0hhekIrSGc3VTJDc0J3N3R0OWVTR2xhUmNOM001cDlkTk05L0xDNkYrSGFSMkJaT01GZHZjT2o3WTNOczMyVFBsd0t4R1B2UE5XS04xWWV1cVg5NFVsT1krSTh0UUVnSXlpZEFhaElZTHFiOTArZUFaMlNNUDU5R1Q0ZXY4UE81emUxaVRyLzN6MzhEdXBnQ1pDWC94M1haRDMxd0VXK2RidlBZS1Vwc01BUXV1cWFVQ1NwemJWZ05vVW9mYXNnaUNIeWIrelNaeGZhek14czFzWlFyR2F4MnpYT0NleVF0V0FFdHI1d295L0VmRGM0eXB1d2Mzb21uWC9pVGV4M08yd2JOOERiMjZ4L0hxNlRLZVBpMm51cG5tbjBFQWFLQUVYdStNZktIWTB6dEhxQVBrYWhBcENRTFVubEtpakZVVC8yZ2MvLzM5bzB3Y2gvR1JMa3I4eE9HOVNzZnd2UFQ0b0dWTFhjN3JDWDRsMkhzZ3hKWnU3UmRWOGNkV081Qm0wb08xNmtTbW9hNXRTVXZlZXQ2QzdPK1AvUDRPL2pudW5aTmZKWG1iZXJsa2JlOUlRV0poN0VHajJzSHM5dHJVdHpLbnlNOFBEcmFoQkZDYlptSjQwaGlKeHBqS1RoZm5Qd2JrK3Q1WGM4Wmx4RmovV1hhbUhra2t2Ty9uQ1I0SGd1KzJsYmJUbGpmelVPTnRRMmxVWjV1anM2RHRuZHhRblZxR3RTZkNrTGYrTXE4ZHNiaVh0bUYva3hDaEZEZUw0eWJEUFluRDl3NG1uMG1LaFpKcUExa2pXKy9zSFVPTDNsY3Y1OCtEWGFzYXdIUDF1cmZHZS9jVE9lbHJQNFhXaEVZaHJCWDJUT0RjZ1hCeXQxQ2ZobGlaWUhVQU0zS1hnSTdZTHprV2Q2WXgzcVYyalB6RzIxVDQrYXYzNHR1U21MeGx2Z3l1WS9VNkVQdTlUZDM2ejd5bGZzZGYrdHlwNy9TNVowOTlwajNOUWJ0dDdReVlEc2hqczQxTVJhU3Z0QWJ3c2gzcXZ1L0dmbG9MY0pEUHJrLzJ3OEhsNTdCMy8vMXVuMld6dlVjd2x6czNzL2ZuYzM0TGJnNU9QRU1Bb2lGb1ppWk5aR2lPQUhkMjE5WVFIN2ZuRm96elp2bHJjRjRXdk44eDgwbXVuNzFjTkpMNG9IZHRXbEZENkYyYmNPdlB6Y2p2THRIN1FLTllsbnRLTXV4TVJKOHZWNGVnUkUzb09pZlUyZ1dFanltT3ptU2JQWkUvbzFzWW0yaW8wQkRtYnJGQUtvcFpUVDQ0M0t1cDFCRzJKRGlYellPd1VSaFRwQk1DaDdhOHVaZER1VzJvN1ZETXgzSk9pRXlHQk9lSDQ0MHphUWpVME5yc29QMVBNSWkrMTJOak13VUlPUUhuYWJ3Y2gvMjBCbDVjT3pYa2dJeGpiTUgrVEFrcFdyYWtkYTVyV3lNODEvNVFVbUxUUVBHZmduSDVQY0R2ZkdDc3laZHI0WGtpa1laNW1tc1NPdklPT0UrVzVsYmtoSmtISWxDSzgyc1ZkU3NnQ1VrSitHRE14S05GY2lnTFhXdGxRblhGSk1MMWlDMmF4eEsxR25qQUwreHVtb3VhZGplUWg5UXZrRHNjRHJ5ZEU0TllIN0VIZGZPRTJ0RXJGTlRNemhscXp5dStoM0VaTCtVeEVvUFhlRXlkZ1Bnd1RkZm1qRjVIeUZVS3NDcHNucENRN3AwQjcwYndLL3V5aGpFcUVscEdoTnhrL2QzV0xzbnppc2hXYUxHRmliYjNsZ1I0N3BEc3VXUDZYcjBzVDUyUkNYcEpaWndwTWIwbzA2ZmxaQ29NTGYwU01VS1ErQ3pDZVFUd2g0WjlQM0FrYmtvSmY2c2FJK3VUc05RbDdmOU1ycTR1WnV6ejkvYjBZUE5lMlhEZEVFTlNMMjZyU2ZKZkQwdldKQS9RMkNhMjViTXRpY2Mvb0M0UXU1THZBNEVCNERleS9RNzFZLzFwYWVsaTdFaEFZQUFFQWlucGxDVHkxbFRvZ0hpMjlCTTN2dWR3dHlSM1Eyd0d4YU1pL3dGamVjOUxxTzlnREFtUEJVUitsbU5zOFh0eWFLOSsyNDl2Ky9GdFArclpEemZVd29ZNWNzZ3ZadUxUS0thVU55TkQ4TjJ0Mm1GRjR1VTJ4RU1vTm9mMVMzdG1xekFnR04rSTFuU0xFUWludUk1NURzZEtZNDhSeG95TXB2Tk9mOVRxQ0xQNS9HRkMzZWwrcjhCTG1icEt5Wjk5UjZ3Wk56U3ZrZDNtK0VJdHRBdzVJTGlzeURTRWhCSVl1OHhuVm8vcGRSbW9wNVJvaHVZRnF3Z1plSlBFc3ZuNGovYkVRUDRQU01qcWpYM2xPaDZvdnMxcngxbmJLaFpjK3V6NUpqTDNYbDBKSERBeEFmSmhVZXcwYlFYdmFxLzdQcGx6NGlnVmJNSWk0Qm1HRW1JcVhKYzFGSFRmbzlOMjB6d051aGNtOE5PZVRKMDdPOUo4YWVvV0NHU1pVMkdIN0h6bCtTWjVzYW1ycEs2YnhycEh5NEQzSUwwT0VQTmlzZjFRMnhNaW5RcmZIZDJyRTFRSjNOZkVWVFluSktuRVB0WWdMbWtvaEZJcUdCK0thN3V0bmV1VHdjcSt5VWVjaS9kQkFyNFA3KzloanNtOWFQeGs2UjBnbUxONnBDK01KZkFxSm96c21icnlZZW1xNXFZRW5tbWZUR2pxd1FINkRiL1lBMEw2Ri9tbWNmYUVYamZOOTY2aytFSkRFZHhRMmRtR1ZROURYMTNqM1hpNkpuaXZ6WjVUSFdqQmhOUmQ4VjZnZVRub1o5NTQrZ1Y2d1lBOGtvcitoRCtoRm1ueVd1THlGdWRVbkY5MHZvZVNqODZrME9FdkI2ZnRWZUVNbWJvSUVLMUZYamxaUzVPeENtMURUcER2YXZLQTk0SDFOekVtRGZHL2VLeUFFQlhaVFZ3ekZJanR4N2FUeGdUdHlkS1Z1bnRuT3lHQ2dFRzFmNE50MFJydytDRWh4cGU2Y1pWTmFrNUcyU0JuQXNTaUNnZmttRzBsOVBSTDR6VTN1M2NQUEdZc09lY0Jlbnh3N1NGYmF6MWhoZmE5Wjd4VTVFNnN2Uk1HQ1ZyRDVmR1BkWEpEenZkZUNlZkNsSU8xL2loZkNSTnpOMXhYWW5vZHN5OHZQdnAvMGdQTDRJakZveE4yVzdRSDhFbzQ1VVQzM3NoSTcxazFic2l2cEhWd2Z5aWxkaHdUUmJaVkg5ZXhucjYrbm1vUU40Mm02SXpBZHJLaTVsbUNYUk5XbUxDMHMyMXdmZ0VKSVJBY0UreEFXYTZmNHNvb3BwUHMvK0k0ZzAreG40RVhhdkZpS2tRT3J3YmZQWXQvYnMvaW84bnVpVCtaeG54cG45MFYvaGY3bG1wU0hQczlXQlN2YWM5RVhnUnBSa2l5MDNQdFNxQVJmR3NRblpPQ28yVW9DZVkvZ1B4UE9oWjBqK1NFWTFkWVRCTnFFWko4OHFUbDB0UTlIL0xrVkN4UUNsb3ArWE1wcGt6d21ieFE4Ums1cUIrTG1sdnRhRW1Yd09wamJLNUdhN3JOQ1ZON250N1pPSksybWZBK3NxSGwyTHA4ZmRFSERoNitPc2ZqU3NHeEhPdmJsSGlhNlVsTkdyL3pLOU5IeXB4bEhjN1JaVFQzUUxaSzl3U0psL080ekdxQ1VWS3pobGp0WnYrTmVzSUcyUkN6clI0V09HZmlZMzRZWkYvSStjTUhyY3ArUHNaUHNQVk9xMURnNFJNOVQwU0lPaFZGYnA2THpmR25NYmtvNkJjK09MeTRvZXZKM1dvZ0NnRDhBWmxvVXhXUlpJUGNEZVNVb2JmcGo4ZzFwb0p1Zjh5OXEzczl2bmh2SW5CY1BZWU5hOGIxenN2czNDekV2TlFTZHJ5SDZTTTUrZ2ZtYkZsQnMydWIrY2g2ZTVGWVF2TjlXRUF3T21Wam03dzRyTk1lNXM3TjZyMkY0NEJNcktDKzNhb2IzelR0NjAyeFpJK2NrenAxa0VhOThybHhiMHpXUDgvN081aFVIampuemt0VFYwL3VRQ1gvbGhNc0NvTjdleXhKYTFtR0hObDZ4eThXNXYvVXVJTWc5cUx1R05YZ1lHQUkyNThmKzV5TWNPOUQ1elRGNkx6WHQ2MzFuNzFlWGFzRi9xemIxaUprbThxK1YxSFRpcTdXYUJYaDhLWXlOMXpWejVXdURURjJRN0Z6UHo1aVJCZ0t4Y1MveFgyK3hYMit4WDIreFgyK3hYMit4WDIreFgyK3hYMit4WDIreFgyK3hYMit4WDIreFgyK3hYMit4WDIreFgyRXRkTVdPZzFxcXlkM3NHRzRpTDJkRGR4dGZlUXJiVk8vbC9DVnVUSG1uNkFZUDRJaGZDdkYwMHJrTjZBUDBrTHhUWEV1dFhiUEc1d3prVHRvaWlOS3IyTnFOOGh1YXBoSEh2UFRJNS81dkpobjN5WDRJTFQyb0MrM3ltNlNNK084bU5iRlhaWDFvemYxUjRXMU00QmV1N2dwenl1OWp0WVppSC80NmtoZHp1cDNVSnpLVzVvd0dQYVZnMmNvZ0IvMWVQOEV2UUU2VjdxL21kendIczNMY0NCc0RWN2xIT1BsTVhocHFRSnpmL3Urc3RxNzZxTWdmY3JBNjRCOHF0NWR6akNNUmU3dlQrWjIvS0JucjVlWHVGM1BUQzRodzgzNG5xR2t1Z2hXS080ZDBCSjVlZ2d1amVnRU5jUlpDVHNUbmlsSWhuMWxaK25LQi9pOVBXSG1TZDJ6Qy9tUDgzS0M5b3lPL3oxdmUzdFBVbmFZajZaYnhZTXJtWHB3cU1McjFUOExsVDJLUHh1dXA1bWQxU3pZL05nWjJUNXJLcXdzM2ZNcmVIUCtTQ3dtMVl2SitEZ2FZdHZucEkrQzRRTmg3S2djZUdGd3pWZUVZcW9qNWRpdm1NT1pwU3N4N3QwQ2UzdXdkSEhEY2tnNVBJcDljdm9JRDFuVHlLNWJ2TlpxT045ejA1QzNWZzdUbStOTkluZ2tPVEI1YmUrRnFUM0ZaK2h5OXlBY0FNYXpWZGZTLzhBZTVRWXhEZkVIS1hkRFplNnVYczh5dlM5bzZjVk9LQjZxZVprYTkxNkZueG5qZWFpRlRMMmdaVXRCYlBXNHMybklMY0RKcE5nUUw0RzhXRnM5T2RBYlErc201MW85YW1oL1RDWHRBTmVTT2lEVVJ2SHZBbjgzMGNXaSsrd0FmSFQ5U0o1dEpxZlpSbFRVS214T2M2eEVyYmp3azMwYkZUVzNXcGpYMUZjcTVsRUtOb1dmRGZDNVZ2dzVQa2RLUHNkenJHVzJzL2k3cXUrR1hsQVZyNVRoUFdBL3p5OG50NjNJYW4zdGlENnlWek9wbTdpdG9NOWk2RWlPSzgzMWpjSTdla2VnWjdTRW5wUXlQaWZTaDdSaGRYTnd2ak00Rm1xdzFkWU55dXhZL2Rnb1o4djNsZHdrT0hiQS9HM0FXZkJsWG84R09NaDdkZDk3MkVjbFFENHR6V3ZkOEI1TC9Sc2I4cWllR1liZnUxbmZESHBHWFlaOEtaMGpFNTJsRUtOU2ZxQzhOZ2M1aDFjbGV6T3JVU0EvVFFwUTdPdG51VytvMTNWb25KczlnNlpONTh4NUwyb29oa0RySDdnUkp5bkhaYWxmVXExSGxzY0ZnQ1prblY3bGhyWjVUYjcvNlBzR1RxaWNBR2VWUFB6ZWU3T3RUVDM5VXF0L3ZPbTlIYjJLRzdkUW53QndtRmQ3ak9GWHkzRWRNLzZXdXF1dW8yVTR6OUZEejlGNm5JaWY4WldjdG5lMGpPSEQ3K3RLWW16cVhJRE82enJ6Ly9tKzZNK3NuN3RuNThRMFpOL1JBWnQyeGExa0JlNVczbHVTR2ppQXpWYWhUcGYxTWFROWM1MDZ6OHB5VXp0U3QyMFpRNVlmRnZMZUJzLzIxSFNTQnV1cEJsOTFMcjhUZjhwWEJ1eGZzS0hZYWx0WE1QZXFKSE8yZm1uWit0TngyQThJVmtXTDNJSGFJZlhBZzYzTDY0ZnZEK1o5Wm5YME1pcmZTeDVUZlFxbTMreGs4dUlodzA2aHVjOSt0N3EyQ2ZtS2RKNHRhUjZwL2ZueDRYdXZIU0EvT1pyT0o4K2YyQWV6aGFHMExKMkRuRnZhMjBKMGYrWDJPTDAvOHJjeGw3cTF4MnNZYTFEVzJRTW1qcHVJYjRZMWFMRmUzV1BqbXJvOEhIVnczYU1weHJlNnRmUzl5bXNXT1Q5TDA0cDkvTWE5cU4zRTY0dE44eVBJLzIrbFBjODhZTWxBVjg0S3V4elU0MW4rcm9HMmNpVGNSNXJMbzFTY2owNzRFejNmMGVJMTREZkFmQXAvV1k2dE9oZHpSdzhGWFlQNTNRazNBdStmaGxLM1RYQWVMT2QzZVQreTN1R2NXYVVXV1ozY0MraldPMjJoVmJGMnM3ekNZL2pUcWRhR1ZtVm42dWR5NitQUjcrU3RjejBFd0RPTGZCc2RjaWN3UHBZK2dkNENoaHZtY2Z3dlRmT3pmM1N1Q2QvM2hoZUs4T3dHYlA1dEtDcUIyWll4dC93MWo4bGpZc3FVZTdkcG5wNWVsMzZteXhrZnRlSHYzVGJSTFNjYUZ3UUw0dGZPVzliUFVUZU1CYXYxR1Q1enRsdUdmemIxenNiVTVjUG40aC90eVFYZU5IR0ZmQnZLWDB2cUlGalhtUFRsWm1Pdm9GZzdxWFd1NjhCamtRd0gxc2taYUtSSC9PZlNhc3NucjhIWlhxcWZtK3NaRDU0L05RNGkxa0xKYWlMNC8zUG5ITS81MEk4TEhBTlVRNFZ5QnFqSlkzM1kycjFxRVhuV2gyalhWT2NWR3RSbVBwbi9Tdk5tSzFhekp2MGIyeXZPbnE5TE54U1BCRXRmcFZ0NlAyZjBKL0VFTVh6Y3RUV0FhZjhZemZVNWZDY1k2WmU5RTg0UEZLcytNaGlzK2tEaEhKM3ozZTNtSzVyZERiSGV0WG42cXpuNGNjN2dWb2Rndlh1RUZ2d0UyUytQNzhhV3lOWStyM3RETUtiRXZhK0h3SzdEWEc4eTRmRFptYVNYbmUzcHB6aTVRdHNwc3RvTndGa1NXSVNMbWRacTNiWjI4SXB3T0ZjOTJJVWFvclY2cjBuOXUvNDZuWkI2ZWVMcFhHUWE4bjZSMVU0WkhIRW5vUmlIak9jeTFhbW1tTmppZWdQbFBNRDN4VHhGZ0xWV1RrNm83SjNDSHNKYWF6Nk5RMnZYRzBRMEo4Z0dhU2wzL0RVdmVzcExsR3BKc3U4T1BRZ2x1czlZeTlzaXVQdy9pYStydHAwMytXN2tTcGhEcnBJZjZnL2tYYkt5ZWtORExFNVdjOGpuTU1ZMzJ1RnNmWUxXR0d5cGU3QUdGVHBPQXcvejNFTE5TZnlnZnBCTGViRld3dDdyZmRjZXZtc1AzN1dINzlyRGQrM2h1L2J3WFh2NHJqMzhhYldId0FtYjR2RzFvNVhqOE94c0dPeG95a2ZJNkFYNk9IYkJzWHBOL1dhRzM1TDBtbUo3RlZ1NldLd3IrQmwvcVlLN3R4U3ZrM0szcHZFanhaYjR1S2M0NC9OTk9hWXd0blJqVmVsL01oaEJHbE04L2p5L0pKWDlyNS9BRDlvNkZ6akluNnZqR3pYc0I2NmJRL2pFM3F2RG5SckJtRlhvbFVKdEN1ZG9IcEtiYzBQTk4zbS9JaDk0dDdhQXIyTnRLS3ZyaERrd2lOYTJka0RybGZEMEF6ZEcvYjJLYzJra0Z0NUFIN3JPN1QzUTd4QklmRVc1VW0vaWZlaWRKL3EyRmI5WHIxZXpRYzhBMVNOOFVOMnFtdGVrL3IxU2JkdUc5YS8wdWtPbTh6ekhQZG01ZURlcm85QThQOVZlcjlqZndGTnRHc05sbXB1U1FFdDI3NFZ6TnY5UkZkZiszWGh3T1pmWE5wUHRwclplcW1Zb2dkV1hPMFBwc25kcGZBYllkL1VFZFdBMDVpazJWa3YxMk13UStYQUhxbk1EYzFXeVJsTmZEY1VuRHY5MGNzSnVDL3FhMnNPbHhZc3R5L0Q4eFJURi9hMmkvTmNlK3VKS1lxQ2F2TE1WL1B0bDQxeFkxNGhJdnZXdDVuMGE2YjVmNlhtMkdCN2luT2E3MnUvTWh0TEZOMFB0UVBoWlcwT0pPeUVmUkhsOUFZNGNOeFRYRUV1bU1aZlNNZzI1NWQ3NHdvUkhRK292SFVscjNXTFZxZjZuUUhVeEdkNFFpTEd2Tk9NajBwTi9pTkxlWXVOd0hyMk9uMzVwZVc1aE9TYjUwd0hKMzcvdWx0NUE1bWplQU50b3JBbWEvN3UyeXZRcFdiOHAwK01jRHFKdWIvbC8vcytQZi8vai8vM1kydUhpeDMvL2NEKzh3MitIeGNkcDVTNnlmL3hYWWkrMjBjY3gvSy9WN3YrNndjcmQrTHZqWWJIYUhpSjdpejZQN1RENDhZOGZuaDNaUC83N3gyamFpbnFoZUxhMXpPZ05KZkZzNjFDY1BrTGlmVHMrMm9tZmpNTGdOR3FibDE0SVlqblB3ejRwaW11WmFJd3FhYUd0ZDRoSXdqNGpod0dIUk1DQ2p0ZWl1MUtPS0RTeWVPMDRDbUdoclR3OU9FQndCYi9OUE9QQVBJL1d3MlMwUms0REljaGNDV3NIT2I2OGYvSU1KU0JFalVjMHFLTnRaZ3hHMjcyUEFoZDNxMFhvdnIwdGJBSll2RkFrTlY2ZVdlTng4LzNWQzIxd0pBdGVXRU95bU8vR3JPTTdtZ3JQcHE0ZDBXUTdaTEtKU05OeXdsLzJKaDhObmJhV1dQT014SVhjRHhxanB4WGZuVWxCUWdNTVY3cHdiaWdleXNhQTNEdEJSc2JUTDc2NzNpMU5mTzhkM0Z2UFA0ZkxLeWNJWnZvTWtTWVU4ek5DWURLSEFJQ2hoUlpUdjB4UW9JbzIzNFNIb2kxRDB0WmEybHZsNUFTQ0Q4UWFEUGxPcm9FcTVFNFdRMVJPaUJkeEUxWnEvSW9Pc3VMZklBMlpOL2VkWC8yOXdDaEhRMm1mT0h4bllocEFpSENreEJuSWtGdzM3V2ZQVElxUHpaK2JKVmNpQWphVXhBMDVrbUxrcGs1N3VnY0U2ODU3c0NSRTlMbTh0ZWc3QTJGbnp2clVjSzF0U1l0TUpuaHcya0xnYk1USlZET1RPYS9zTEozemM4N0F2Y1pvdFA1YWVQMU4wL1dIRXlubU5QOTVMcm5QM3JlMDhVUHdYU2tvSVYydFMzd2xDUE4rd0RSOUVIS2RyTm1kMkpzT2lES2hROEhSKzVSOENUbjJzV1hnNUlXekpZY2dKbzhHSW1OeWdONTFET1lrb2VMR0RPa04zd1Z4WmxwWXMvak9mb0djZWpvdnBJQkJoUmM4Q1FKekNNWklzeHBwTXNLaXZ2Y0w0V0lIT1haRS9JNXp0cEM4M0RwaDhBeEUxWVRrNTI3QTIrZXdVTExlQ1oxa3Q3UUhhc3Nkako5SGNYZHJHNVBzak9BaENPR2NNR2d0cGwxU3FBMVducUdlM08zNFpFa2FiK25uazhzSDI1Rk9IRmdBODJteE5lMzZyclNKeUZnY2lXTnhkUFRKbWowa2J3WGV5NU5rUmVKNGRVV1l3UllUa3I3ME4rSzBxWXRkQjFSQU9SaUtzampuSmpueGFiSnU2Tm9BOEEvNkhNNlh1OGt2WVFaa2JKQ1VCaUtqdlJOYUFVUHFGRHQ4aXdMS2poWVJkMDRMd0ZKQWlNTzBsYU1ITGJ4bVJjNGlRbHJPL2Q5OE5mVk9TcGprR2Jod2VKK0lRcENkVlk2bzZlNTZuK200TWN3SnJkUDdTdGg1QS9Yc0pydlRpUGYyWHEvejhUNFlZMkVRdmhzNWhuYTBEYlVENjJpTDdLL01ZZEdDN3NZeXJNRHBkUk5iZHlOU1ZHMVp1dElDVVNWZVBOdFREcTAzSGljbXUwYzM3a1JXVHdGNzY4WWNrSFRmY1JyTEF5SXBjeEx2MkpyeUFHZVErUlpGZ3VyZzNLM3FOUmJTb2pjSWVXYkpMMlR2SUZBamhFd1pvVUZwVTNLTmhKMTAyNlQ0SUVIejIrWkg2Uko0QXpnakdFRUtXQU43WjZzRnVEblNQNlhFZlhCMjlGTmhPM1J0UmhJcUI2N1VqZUYrS0dDVHVnbEppaHd0d3d2Y0ZSSDF5Z2lzTUJGNk1ZQ1NJVUdicDhsdTVDdURNRHVRWFhRT2l5bHR3RWRCek9Ya3RvdElMK29MbnRRSkVESFo4NlIyQUYxR0JEbkI5N29TbU1GZ2NVd3djUThNbXhHQXNXdE9ibzhaWWZRaENwd1BwQkNrV0hxQS9Od0E5bkh2ZlBzN1dGeXlMRGxIUkNleHdOQlE2b0JvRFFvZXJWVHNOV2g5aTlmOHllSTFUVVg1U3UxRUt2UVVPRmpJTExrU2dTUEpZeUVod283Z2I5aDZoME14elZEMGhGa3ZUVklCbVd0V21BeTJUZ2pDWlZnQW5heDdUS0xJZ0xOaFBjMlB3MzczNkpTQXBCZ1J2WXdjYUtCdzdvQ0tBSDU5TGFLeDg2VGdXSWNBOWc3b0pzQmdiVXBVaGM2UGNmSysrbm1hQk5ycnRLWE5NUWxDL204alRoQzAvdkk0N0lOWWFVVmhJMHRJRW4rZkNwMmMzTzBHeHRrMkpvZmhRRG5sRW5TU2duem14TWFGOTZvRTV0VittMS9HRHdISjN5VXBRejdlM3JyT1dWU1R0ejBQSlk1emlROWw2azlMTnhrdk5VMGUweVovY3lxc1BGMzVzQXk2NXJBd0VkaG90TzRHRUFkV0pPWmx6c0h2RmppU21VOWViZkU4QW9IZXBoL3BRSUxISVJ2ekM5bWN5WlN6c2QzWjdVYmNJUm9GUDd2NXZ4LzJiNnVmdjhrOWQxL2NlSi81bkEwYkMwUW5WTThPSHh4WllVSVluNnlvT1J2SDJCZXdqT0dSa0lWdUxOM3lQZjNTcWdJSnViRWdPTHI0RElKb1NUbjUxQlhSSVRlZURkOGVCQ3B2bERTOWsyQm5rNmhNNGhTdEZiL2xEVjRnR1UxaU1XWjlZVC9KYk1zQkllM3luUUVrcnQ5cUZPY3ZucTdGaXlvQzA2MTJnRE9IMXc3V3FoT1pob3JzY3ZMVzh4YmtlWDZEOWNkMVhuNlB4NmVoMlBwNDYzVWRZL1B5MnpBV2dLQ3hkRzBONU1DVFNBeFlCV2duYXdKSUtxVkowMkpkaThZTCtGendUeDR0dEtDempDV3pJT1FLSm8vR1h3N1k0bHNWQUFUWlBrc1NPMjc4c3JONkcrUkRCcFllSmNPZTMzN0RwSjBSbkYyRDhmSk5hdTNMQlNJNWY5SFB5R2FWdjd2OW13cEhUK2RXbGpHa3BOZ2ROejR2UFY0TDdEWXVxRGg2OStoSmZqTHFDWW1IZmV2cWhwZlg4ZG5xblpmdkF4ZnVvWVN0ejl2TDRIQkJ2cGFlVU9KUnRlMW9yU3l4ZjdmNVJkbFp1Z3IzckRpTFE5UFFEdDdyYmpudXZTVEQzbTc1dG5yNVY3TUNZK2IzMEtZRXN5MmZuQldRUVNPL2c0aTA0ZlBGQ2tIb0YvbkJCMnN3UGd5bG9JcFVUTlA2amV6a1pieGUvczN0Wk1NeHlvcCtsWGF5N2p6ZUtUcjVucVRzTEdPOGs3bU9NNXJ1Zmh2MXV2N0kyQXNqamZqNzhYTDV4aDJpdC9YUHd5aDNmcmMrM294RDY5ZDBzbjByYnJaSU1HbVYrbDRwSFBZSmtuVXFManJEeFR3cUpPMW5UWXdaRVNRUkZHVkZ4cFllSDdSc0VrL2J2TlpCNTdUR0tiOG1jK1ZWMVpTWjBZcEVYZXZLS2dGN1R6UnZabkNLT09Ga1VSTzd3cVNsaUhOTytUVnRhUllCaEZmNHBKbFA1UXcyNUg2eXFMYUMzMmVyYzNyL09hZklzMWJubDlidmp0VDVFL0hKRkg4VUtySFhLNGt4aWE5Q2lNS2E3SjlZbVpVS1I1NkJYTk9RMGJ3czhtVEtyV01XTis2WkdMS0NHTHptV1ZBRHZCUEIybUhpaVJMaUxyd3VvSTQwZi9zMGNBN0ljUU1CeGM2T0liU2FFZmRtMTRGZk1aQnBzMEZJeURBSkNhMFFtT2pzSVVBY0FvNVoyanF1djdoOHNYQnpYVUJWSFdHRldnUzJlRHo2OS9PU3BXTUIxeUFmd3VZcE9kUVZnZkZnYzVWam8zV0hUdURGTlp2c2NiejhwYmk0VmpPcXBBYU9wTUd6ejZYdXdkYVZNbExuOUJ4V01RZ2tlRVRPVEUwQkpaMkp3MS8yWm51ek5BM2g3R0FpYUpiZ2xNbHRCZ2w5ZHRvWVQrY0JpNGIrUkRib1JFUVljbU0rRlBINWhYeFhVdytPb3g0bWkwQmpsSkpuVGlxSkF4SWdqeDhJQnhPZUIvSW5DWkRNeHJRcGdvb1phVkhodWk4bFVtaFZqUE5MTkJSbExLNzFKZEs2YlB6ZHNOdWlKS29OQ095eU5UU1FUMUNQd3ZXOG5jTmZOaUJPdXQyd3dLSGNmREdDTjhWQUh4N1grY2c5Nk40NkRBY1E0eHl3b0hEYW1OSnlVQXlpWDVMQ3B2aGFJbm9NNlVSOUVrT1JJY0NrKzJCRjdHV3VBWmprM21NUFJOSzBnOHRyYUswWE4vTFhKZlRMbnhrTmdYaTVhOU04dHBtZDBSQ0xrYVp6NWp2S0dmWkJ4VHppTVlPRzA5U0hHUTYwMko1Kyt3aC8zTm1ma2tuVXJuSE1Nc0xEdGNOM1FsdjNPRGRyanMxc0lBRUg0cmxUWWtzWFVmeVI1b2xMU05RYjVZOExucnNtYUI0TDdtRFJhdVYzSjd4MEdoUFdYMTBQbUIxY2IzdTNETFh0dE9VUGVuNWlrYjErZG5acmlqcXJFb3hxRDlGNXRDRU5NOGd1K0piRVFWMk8xTWJnMzZ3dzVZalU3ZGdhRVFadjd2MmFoTlVyaCs4ZUxGMDhscENEbnIyR1JKb1RUdENZK3VyclhFUm5heERaVk5RTG1pR3VHMVc3TVRyTHJMSTFReHNZVXdHenArVUVueXZZTDRHNFNLTWtxa2NnSFdpUUJ5b1hhUG03NUMzRnlHbHJSNC9KOHd4ZjUrZXgxSUkxTkY1K1B1LzRKdVp6T002cys1UDgrME9QTytUdjNEL0gwM1B5YTdvcHplMEFTWkhlU2FyelhuZUlXTmxyWThGSFp5WFRWSTdpWTM4b0NpZTNyVzdkVUp2TjUyYzJ2MWlWcDhIN2Q0RDJETnBmY00rVEU2YmlYRlJJTXJCNlQyaFBSazRiYWw5QVlqR1UxQlBVcThOdWF5aXBzZE4rcVNUdktGK0RWVUtyZDg4MWZueCtvREN6TGo1TkRSVGZqWitITmNWQlNzVnE2Z25MK0o3VWpXeTkrSHhtOFpkTkJUZFNHNEhpejdRTzMrRWNYVWJ4d01sYUFlNEkyV3ZmalFtZUljT1ZWTTFwTW56dDR3YVUxeUVXdUNPMkMyTW5Ma1FNcjBKRTg0cjhZcHdNcStwMmU4ZlFvdmZWUytkOXNpc1hVd3VEeU5OYno4UFgvdHREbXBKb0EyZkRzNkJTTkxPZk5vYW1kU3lITktGU0hJNFRhdTJTL2Y2TUFldmkwV3ByMERUaVNlS1c0Q1RrQ1RjLzNHa2NKYzFEL2Z4djRmTUtOOGhYRXBSbDk1ekVVSC9ZV0ZxM3IwNDdtdFkzby9mZXpacUNkVGlKNmVkblNtYUd6dm84L29QVVNTZzJ4NDFCYkdsZkpUcHliU05LbTlMdTRDZ21VODQydEVOa3hKMlhxeHJuNWxIaU00N2VqUmNOMTlCTVJ6Wlk3akErUldUcEhOVEU2L2dWRmVmQjFOSlZOTVk1ditKNjdyQndOVm1MMGpWaCswdXM4cHRHdWYvL2dKcFRZaHY3Z0Yzbnlxd2Z6L1FOcmhYMXZmMVg4dmJqS1FqUDRYejl5bmRHQWVmUXV2bnZYS1Nvbk9yWmJHUEk1N0JGdDJzSjU5M0I5cU40TmQra0hheXRxWmNRd29nc3pxVWlWVkkzckNQSVJmRTk2RnlaWUpGcThCL1FPZ1hDT2tsY1czZUZYSnJnTmlibjBnYlN2RURtYlNQT0h4RFREbnZDQ1hEWlFBSXdicFozS01NeEViK051VGNteU5TMTJPSzFEU2FGK3BrVFIwaEZma0ZvUzk2TURNRjN0MnBuS0VHOGlId1BhTWczMjBCMEJDU1R0QTluMUNNaWtGdjFSTEhBdGlUR1hnK0lBVUhFRGMzdHRETFBnZmNUOWhXcElQN1ROYTZnVmxOb0dXYU0vcmZvY1I4ZThtL0NUdUJKV2pJeU1uS0FrWkUyb1VaWVFGMU4zbGRDeTkxcXdWY2JUZS9ra05JR1RrYjhEaE1xcG5aRkNQSmkxSi94d2NTQjNXalA5UG1IbkdOM3g5cnlIU25ZbUlRdzdMMmkyWm9oMWFNa0FTQ2dUb2tjM2JZR0pBUnUvTUtOWHdYRkJvekR5Mlg4TjdDN2FUUGVIQk5yZnBZVWRZSkpSclA0ZmNEMmFLVENmMXMzempBcWxNeXpVVnkvbmlmTmJDV3BJNHVIYUJRV2lhbE8vczZrazNmeHhBMndJZTNSZW5nY3ovckhZVDhJMDl5NjFEbDVQU0hCZ2s3OXBidlZqZzd1NWNqbHRXMWVDOXpCR0lzWFpnM2hUZnlqWlB6Mzk0L1NQajdXUnhyUDNLT0M5eW9kdzBNT1UxWXR3bjUyUXkyMGplVlhzRGdFQjVIZjM0dms1VEJ1bDJCeTZ1V1NUMVloWG9mRmttWEVZSStvRVJJQnVYMVdXOU0ydzU0UGRUdWFHN29ublBRRy9WdzR0L3dHNjVnU3QxT2NSWkJRL3c1Nk5LZWJhNUp0ZkIwYTcrMTRhZW1YeERLOG5XV2dleGVmUGRkK255VjFBOGhKdHROYU9SVzQ1Wnp3RWlBN2lNVmdjYzJZQ3VWK3RtNllDaGE5N0Q0bGRsZUhjTDNPZWZsRlV0VDd4S2M0eCtKVGNnSnJLbXd0dlJQUTJtLzJteE1jRTc3c1NrbGZNdnNXSFBGYVVvcUZnK3NTbHVaeU1DOWZJVFZ0VHZCWjVrdUxHYW1SRlFZSFo1QVNTRk14TkhUZVVwTFNiSzlKTEFrSDdwc3prUzlMeVRsSjN5U3A3UjJkV0FpczBJSStQU0xlVFBJWlQ4c1ozemtzU3NodWFmenV0akx4WDdldG5XbFBrbDFZQTZ4ZEQwcUpOeHI2TGdLOWpzbEZBRDdySHBtVURMNU5FQ08vbmVRdmpuWGl4NnMraGY4UjljNUhDYk5kQ2FEaTlUaEFjWnJBbWVGbDcvSkxwa2NGWTJpY1VFUHhWcFdZZGlwV2w2MXBZZU1BeGdmOEh1Z3JSamJGeG9LV1J3dlhtNDVaekFMMTBCUDB0VFhxd1RDVHgrVFg4cGl5aG11N2IrSGVNZHFMamM3YVpKenNUcU9XckUxYWthamh1UGpxYjkzSlJGT0hvNVVnbXBVRWR0bmVvQmpjNi8wQjlaS2VrRGh4aHZWeFkyRU5QU0JBWmpJdjJmLy93ZjBJZzNFeUZMWHBqQ0ZoTWJmYTJ1YTFGbGxyMEJlUGJUeGdTOUJlM24waEZzVHp5RVU1N0N5eUEwWWVNL3V2dDE0WCtsNSsxNit3dE5QZDZmZTRGRXNicEgwcURVbkFWTDJ6Y2FYdTN0bm1SQkRSK0tTeHpUd1pwK1NLbExROGpTV3IrZ21NOFhLaWMvNGk3QjZINHJoUlBLbk0rdkhmUFkvZ2tENXhYT2Z3Vzk1QXlLMHZwNDNXbFJKYnVncDk5NlorU2FwejVXZ3Mra3NRa05odVBoK2ZoUGg1ZnNmcmJ6RjUvYmtleFlMM0ZpOXB2OHZTbU83MkZXc0xFMG8yakp0bm1MU1hPVWU2YlFmd1J2ajhOc0ZYejJySm4raWJ1cTdqYkdsL2RLTTF0aDQvUmtTZnhacy91bmIzWmF3WUVleUZlWWlDQmRxVG1qY3pXdUxycEtYTjVseDNwR3JCcittYzRJTDZvakhudWpOMXJreFZUYzFqM2t0NE85ZzFrOXBQNmRJaDk1dXFjMCtldFo0TzZmMDFaVGFkZDk4TlR2MTkydExlYVc4czhNaHNKMGVNcnhHT2xnRmNFcEhEcTNzckROTDRrMkw4Lzhma3FLU2c4ZHJSMERWTVRUZTE1YkFlNExPV0UyZXh6UWpqT3FicVpyd2NKK1BrdlNKUFF2SGlOM2EvRHNscnpabzg4UDVNT1lnUkcvZ2JyZkdmMWtPUTlnc1g1Z0d1WW9uQzcrWHN4QmY2MTEwKzJydWlGYmhoRUM1bUR4RS9tZGw4Y05aQ0xiWjFxOFB3WEVTMjdsR0Jsd3dYVFBDSkdDdk1DbWd6T1RpK2UzUkN3Q2dEUHR1aHVBT283WGFQZ0N1YkN0cDhzNkUxZU5xblErcDdsMDJKRDM0dDVvM0cvK0JBL0dBQldlTm9KVXd0blR0NUlTRXVsYXc5Q0pKTFl1aGxBbGJzK3hHOEFvcHJNczRNdHE5Z01aaGdmTkpBUFRueDV6SFBsWFA4aVh6cWxkOUxDV3NKVmpITFI1Z0c4b1Z4ekpiRyt5RFNDRmlPYzVvWHVMZG5xTC9SYzMxYkVwTTM0bmRRUG9XMzZVc29yMTV5bjJVaUo1czdQbHJldDdyT3pSRk1adUlaQWdpUVdUckJDQXhTbk1wZGUwN3hkM0lzN2t4anZDTTR2TFhURmpvUTUwNDNTM2xsTG9lNjc3dXhUL3oyZkEvTzI5U3RHbU1RaDZUQ2dRd1phVUwvUmdnYjM0cGpocGR0L2hrZzc3c2ZEaTQvTTUrdXU3R21MLzd2MDVldHpPUDd5ckc3L0RVNEwzTnpnUE92ZS9sMjNxN3o2K2czY3JuWDFBNGE0NXp3WWFXOUtsZ1ArSmszOEl3VUF3bGoxZXQzaHoxM3kvekdWbzZGbjcrd21CR2RweXduMnF0ZU00eUlEc1N2Wk0yc2NCL0xoQXFWWHVFUE1ONEg4OVZwbTNmbWpDd2lTWVU2TmNXbVpIbTgrbk83VGZjZ25sL0k0ZmtuUjFKbk41LzN6SEI0czM5ZXVyOFgyRzlrSytkNDdOTDN1RjRIbEhmb0xoY2RyU2ZjN1YzcXJrajh0MUY1N1lqcit0ai91RDJENy9TdVU3NGpuTFAwV2J5UHkvK2t0djhqNVVWaXNaK1VJNm1IcnVzRTNuMmJsR0lLQUtjcktaeTdsWUZUTEJXRmtvQlhySjRvVkkzK0Q5bzNaYjArNU93VjNJRndzSFZ0UTRRNlltdHdEN2R5SXk1MnBEMUVURjhyemdQZ0dpL05uMEd2eDhKUWQ4QlpST0l2Sm81ZFE5OGFjSE5wNTlGSytKMzJIUlNmdjREaEpiazZ3UGF1TE4yaS9UYkJZbnFOSno3RFhKdFR0T2ZFeEVaK1B1RnZRNzl0NDk2bEwvY2ZtSWJnbTJGd3NJMXFZWlk3ZlllK0s0a3JXNy9zUGR3VDU3dXA3NURoV1RLQ1gzVkg2a2ZZcGxUNDBzZytNc0tRZ1VWNmgvRTZEd0s4TGkvbGRaR2FoTTNONjdmVVp4RmpOeFE3SmRqQ2tycGswYmppOHdac08rQzFoTFl0L1FSaEgySVA2bUt6QW1lclJkVzVtdkthSFAwZU9TOHI2dEpaajh4amNzZWs1anRvdWpiVDY3RC9WdEFmbE1ObWhWcEFPUlZvejFDcHlDQ04zVU0xY0ZjUFdIKzNOcERhbGFtbG85aEZ3NXlySkRkR1ludVdsNVROYTJSMXMzTmxiWi90NVQ4TysvM2xWTklPd0FWSDlsZStOdzU0TTBFRWVaN3h0ZFVRODJrZ0FDVmhQdW8vUmlpcXB2RFdaKzQ5MFBZVlFyT2ZGRU9xSnU1bmZHN2d4S3g0MW9pTVF6MmJXQ2wrMDhRbWRtTlg4djJxdXNSbnNKanVGZ1JEYWM4TTB4TU5KUFRIb2FUNWJvamkxT0hTYlF1Qm1mSTYrajZLZXhlNjFzSzFNam00NnVNKzVQS0N0TDhaeFgrNE4veUE3dUhnc3gzd3ByaitWeTB5NXhuS3QvMzR0aC9mOXFPdS9SaklnYlZ1TE40VE10aUlsaTBGc2RYanpxWWh0eFpUQVhnYVRVTTl1U3N2dWMrRmVxNGozZ05yR2owZjh0RmRmazU3YVlKYzczQWFlNXdCbXpkdEJlOXFyL3MrbVhQaTZDSDRRc2pwa2YxZTFhTjJ6ZkZmWCt5cnlkcStKL1pyaFZwc2tWNDRSeGZQYmt4NVdwalA5QW1iZzBoem9tNm84YmFobE9TTzA3TW1KTEZzUHY0ai9oL21nWGtDR3p4NmpBaGN5OVNqd05sMCtTb1J6aytjYjNQbTNrdm9XN3dYOXhySWh4V1RZVCtTWjV2SmFiWVJGWFY2cG5tREhEYVJ4bFRZNW1zSjNEZnN0dFBlZkxnWDVEbURoU1NDUUhHYUQ1YjZTeHZaK2NyelRkaTZvYmloV0hvYTZ6cWhCdTlCYytRbzVzVllyVTVnRytyT0FsR2tjdDk5TVJXT2xxNXRIdEhMMm1ROTErMDNyUmI1clN2Y1ZBY0RTM2gxNitkWWVqVG5UWEdkbUFQN2tnbU0wZmhKMG82bUxoOHNmVUpyejR3UWVRbmVOQlRYTnE5dE5PTUY5eGkxNVZiS3V4S0tlMmZ3QUY2UnJON1VNRWJNZUcxenZOaFpUMmN5U1RGWFQ0OFIxeDVvUWFXNDl5MlBEV2ZOeFJaemZ0RzhIT2hYV0FQdGdMbUZjUDBTKzdPZEU4Wi9LNEhiVmtKUHJ6aS9Va0U1TEpKdmdRaC90MTNWMi9tSENwR0hRZXlDNzZxQVB3M3JieTQyNWFTVllLekVWTkRYTjhNTG1nTUdhMEZqQXFVMXBGb0x3S0ZVOVM3NDNBY1JzbnZjb1ErdTU5YlBtVng4dDYzT1BGMVpXNGFTV0Z2dDBIek4zYjBISGpPbVBnRGk2REJ1dWJXVzhvVlhuR2VnSytXQ3FHTHAvZ3FkdGh5Wnh1UVpuM1B6Q05iNjVFRytFdEhPYUxpdXB2UTZabDhTOFViY2k4ZlcrRm1OTE1CcE1OcFRJNTd1UFM1OWxxcHhBNytTOS9mUTM1R0piUzQ5WGt5b2tGclYzbjBrdjN5S1RmMFN4M3h3TEJXdXYzTitvVGdGNnhlUVh0alNYRC90NVNOOXRHVC9sL1FacHYyMmdLblpicGE0VHZmVjg2bzZmdnlmeFNuNVpZN0lmSjJoL3ZwNHZhcHY1UHpKTk9iYnB0eEcxelZQOEMzZCtQeFd4djlNK0VBT1RsVXV1TklQYllwMXk3MWZaMDdFbmJQZVZoQXlENXdRYTNWUlhJT3BxM3NuMUJJM3puU3RzdmlYN3BHY2ZoODZIMXFrRnJGeTJ1cHVLSWxiVXcvZ3pFTStBT2IzaDM3a284VnJwWmd4azhrTEZaK1JEWVNuSlpselF2Vmc2ZW9yOUVPTDljUmU3M0pFYmJXakpWMENxNi9za0EydDZHZk0xUmROUS9VZHFWc2p4eVBzbmUyNHN1ZWlBZjZiNFJFYk4zOW5ocnVMN1I5aHViM1RQVUhqNVh3dmJMWG9OY0VyV1ZDenZkcC9xM09HdHgvZ1BqY1Q0elhQYnFpUjgwZlplMUlsaHhMakp3Ukg3M1VjMXh6ald1TFhvRjgya0UrT2RLbkE5eFp5dGJWYzhLdFI3SnlPTTNDME9WTFh4MzBiWXRyVEI5aU1qRU90NnQwYkNiVURQa01IUE1qamM0MGwybXlQdUhjMXY4WVg3MDF3d05WajJMQm0zRUJBSForYmtNT3VlT1p5YlI4bXA4dm02QitYczVXSXZ1ZzltN2wrWUwwZHh6UnpOeFNQTG8vemxWb2wvdmZ1UGh3akgxMGJ5TDZ6VmZhWjl1YWNqVzNRWHVJdHZRTzZxVmcvaHprM3Erc2hPQTZRbEoycGQ3WlZmdmluNHB2R1hHb3AvdXVCYzFLbkR0TG9ITXVOZTlYK3U4MHA1LzBkd0VPMnZhT2xRMThjNEFESnYxY3VEMXlGbUU4bFZBUEl6ZXVBUnk3UEF6Y2NkemZVZkd1d3FUdEcxYnlYNUo0dVg5RkgxL3c1Y1IxdS92QTVUWDI5V1FQYldsL1l2MVpkSzhMK3JNSTV1aGFYN04vS210Wm9tbCtqeGVQVW9uUC85alVPblNxUmVLSzFIYXI3OGw2LzZocnlQVjc1OUw0cnJNR0dmSDdnUFRGVTM0YmVMS2dObkJ6QVNTdG45QjVNM21QdEdYSnM2WjNTZklaTDRoWkdnMWVZOXpmTGVhYXhXcndmR3RTRkhVbE1QRkdOVGIyVDRMeDFaMjVYYVdsOHFrNVRjbDdsK0FURnhLTzkvb09iblByU1k4K29FUERtME4rTzhmU3B4bVhMaVFYZkNidkFNVHVxOXZ2bU51WWozemx0N1dCaFBDUExaWTlpcWNBTkx4MmlDNWxiQXlTKzI0eFdMOHVwYnJKY2dJQk5KRnhPQjdnWHJxdGwycmxFZjRITkgwNDBRYzc2RE5MekV1dk1RZTVSYUVIZXR3b2Y4SWw4YWtNN2x1SFkvNUQxa3VMTnFjYmV6dE01Rkp2SGxpNXU4QmhrejREOExrc0sxdENIRWJvUW41dDZjSEJqd1RmRExrZHpHYmsxdEhxcTlIODF2UDhpMDlpa0duZVd6cDA5NkgzQXRualVqQk0yR2E5ZC92M2xnYjRNTDJQOU9GMGRVSDZOeXI3eVQ4OUxBWlo3bGRPSEpySGN5OUhSMFR4QVB3YmFKK3ozcjdISTJUN0hPZHZBNndrcmpHVVZPRmVxNEdqRmExSUNuYmhNai8wd2xJTHdTbU4reTQ0UjdtK25lRy8xc0ppK1hNYXI4OUxjYWkzNkRwbitQWHV1S001Q2JCMkx4aDd6bm0wTzk5NFArMkVhUGhld2YxdWRMOEI2UW1oODhaa3l5RGp2NkptUzAwV21IS2taYjF0dGUxSEtsOUtFTjZVUmZ3cnJING5KWjNKVmxYMndqSytZOGZ4MWdOL0FIY2ducXkzN2pzNmg5YmtlU3NFRzYrVlpnSTNEZVhYRnA3MW9CSE5CN2dWblB1YWs0THRIaWg4QlhXQnlwckhuWG8xMVBISEQ3c2JUbGNEZFlvNUV3T2J4UVdqcjQ5eHY0TEhWcUc3Nnh0S3RQZkk5TE1PSGRjTHEzUk1zZjRUOGFXUlQzSmpVVGJDTncvcGd2WE8xZGlMa1RiMmRSVEFKaERlUThDMFMzRDdmUmUrN3NRd1pNQlZEeWVOTUE5bGVOVURQaE02NWVtZHpxa2U5ZEhuLzVNRzVpRFhQSnJ3WVdmcmxGWE9MVUwzNjJqYWR2QysyN1pqN0VlcjZrVHRRT3cxdCttWDhPcXlxVVVXMjNtRTVEcXZ3ZlRuZTM4bVVzODBwOTJ4TS9mVGZVTGVJejgvR2RKLy9HMWZWVTl3VTIwOThxK1o0UzJTSFc1N0I4SHptL0tjejRXcnZoa05SalVGenZJL1dFWEI3YWs0WUhWRzhXalVYNVJ4Yldmd3hET0EzVnBWNXBwNHNZVTJhWWVVOU5iM3o0WVRkdHZONExFM1RzUWJmRFo4cE9SOTE3NnlFVjFQbkFxZXZwQmc4cU9HRjNkTW8xSjVNblRzNzB2eG84dDFvMUZKOFI5Y09FNzRHQnZXNk56NHA1KzI4cnN1OWlmbisrS0s2M0p0NFB1WnJlRnlSZnZqK2JmVnovM3U4M09tdGZxU24vZmFjTTVxei8vL3pDTHdWWENTTXRIMTIvZlJSZTZaT2pSaGk1ME5CN3UydERqZE5WYXlOenFiUzd4Qy9wdXc3c0JhTCs4NW92RUR4MG0rZng3RVc2aEJFcHZFU2dZWmlVbHh2TDN2T0crNFcvYkozMjVNb3pUZm80bDFjQnZRUzErK05mM1hhUW9mUnRtcmJVbkFBcmxpSjJ5UGZJczBidEFXb3ZXSi9sR0w4TUlhd09LNG5maVQ4Qm1ESHFhYmZsem5XcXJRR2l6aldVcTNCckhiRG0vcUZzNlpRUjAxY1NWdGY5MFJUZkJCYWV5N3lCYXJpSUhKbXVJTk5YZHhWcVM1aFUzL1U1QytjMjFZYjg5ZE02SFdyUENmQmhMK2NQRjE5UjNHcUYyb1ROUllZdlVCdjU3UkJNeThxMzk5WmJ0aldnVS96YkhISVgrVE9EOEpMVjJEdWI5OTNPcDljOTFFUXprN2dRNG5jd2VRdVR6dkJJcitoT09wQnoxNHZMM0c3bmhVbWw1QmtOV3d0SWV2WkgwcVdiK3NYcmxRUHNsR3VWdGdoMzdYaGMwNXNDWjNOa0dONnRTVnREYlhGK0x5Y3Q5V1RPeEQyVHVnZWlBWW0vcmVvdEczUUQ0TFk1ZVJXK0NwcUtPNGRxUUt2VjM4K0VodkZudzE1YWVaOGtOWXNjdjMzeVBieDg2VVphbHRUZi9yTHNKaTBYM3llNGU2YmNxL2pQZ3FONFV2TjFsMmNjckF5SE5FTUg4cXB5dCtrM0VacHI3YWsrVmFPdDd1TFlwOTZHcWVOMXJUcXU2RVhOT1dSMHlReHRvQkRMeDJEdXhxTWxxNEV0bUhsT1lUTHNjaU5jQUNBWjZ0UlMvL2plcFNieERUWUh5em5iMjdjczF5YlYvZ3J2VmZXK2hOakxNcUJ4ZUtPVUJ3ZlRpSlhFbU1QY0RJcE5tVHJ4c0xhTTVTV3c0TXZUT3NtaDFvOWFtaC85UDNBa1ZwWkhSQzR3c21hWTNoUFVnNHgwQUFRUnRONXB6OXFkWVRadkFxYjB4d3JVU3N1L0dUZlJrWE5yUjdtbGZvOHkwS3U2bjBKei9VWnpyVko0ZWY0SENuNUhNK3hsdkZYRno5SHl6VGtyV1ZNdm9EQmhQMDhkdHBLTXAzWDErc0U3cUQ1NWVTMkZWbnRzUmc2bk9OS2MzMXhoK3JiZ1k3MVRPb21ZRk1NZFlkN1VrbzRYRWtma3RWamRaZ2gzN2wzdHFDSjh2YnA5Y2phc2ZxeFVUK25PMkJVY3BOQTdJRDVhNEN6NE11OEhrMXdrSGZxdnZld2p3bm1UVFR2dmNzZWJQNk5EWGxRend5anFkYXdiNGJoQmlkemhPSmlPSjlTN2RtOEhpckxCMTJGdjhGKzJoN0Z2cWFSNXI2aFhyZWdjUzd6RE5vODZEUG52WVppQ0xUK1FZK2luMklweTdFZkF4bHdrNlU0YUJZWElGMThUNnJScTl6UU5wdHQvUDFIMzlmU08ydUhoNXJtdys5dDZ3bzMzMnFIV3YzamplL05WZW9SRldwQ2dxNWZmbytsbkN5OURxdGR4ZnBieUk3V3dVQVMzY0NudDhmMnF1TTR2d2JPdEptdlJIaHZIMzdmZ2VDN2dEOVNhMkNrdjlZWC9abjFjemNtbE1RWWpiRW5hZkVWdHhKdkdYSnM2K3JHQXY1eHJRVjF1dmFZalJ0ZzNTd21OWjQxcHdkMk9YbThGck9hUEpEM0ZydTVuaG8zcnIrZTZtaUU1Zkk3bi9LVkFmdTN0eWkyV2dyV0h2WmhWNTRlSE5ENGpGYUNUTEFxa0p0YlRIRTkwSkdDbFJrL2ZIOWs3N09wbzFGYS9WNnpWQk0wNnpkemVNVjNNdXdVbXZ2c2QxZm5PdmFCbVdjMUdNMVZjZlR3dmFkMGtKL3N6SU4ralgxOWh3OHZTRHhKaXlEblp1UjBRUUxnYTZEM1IvNDIxcThMYlIzV2NOdVdnaEtkbFN2KzhJd1g4WXorRFRnSFkvell1S1kyRDBjZFhIY0w0MXVOV2pvQzVUV0xuSitsYWNVK2Z1TmUxSlBiVm9XbStSSGsvM3Q5MnZQc0FaWU1hL2xiSncvcThTeC9GOVhZOElPckhFL0ZXZE01b2VkelFpL0EvQWJBcC9DWDVkaXFjekgzTkdoQmZ5b0JqQzF3STNnN0p3WU9lcUpqd2Vpc2xlWmR0YU9udHlwMUl1cmtYcW8wbkZJTzZDeXY4Smp4SStlTVZtVm42dWR5NitQUjcrU3Q4ejBFb1B1Q2ZKdk5xRWZHQnppRXV6SExEZk00L2hmenVURWZ5eCthYThMM3ZlV0Y2bEplYVliRE51WHB2OE5qOHBpWU10V0tiSnFucDlkTjA4OVdtV1l1MW5ERG5LRkVWNVJnUWN6YWVjdjZPZXFHc1dDMUp1YW4vSFh0eVpYRW95V0pLMGY2VlB3akxnYUM3NFFxOERLay9MVURYQWRCNDByemtHNDI5bXNVYTFmMzRZQWZEendXYml6d0RuL2hTSS80YVNoNXNkTjI2NS90SmR6a1Y3N09maEYrYWh4bW9EK2IrWFpFanpiSFV4bVordVdBK1JaUzNkcVVNOEI5c0E5YnQxZHRSSjcxSVhyQmcrcThRdjNhekNmelgxbmVqTlVKVHYvRzlvcm51ZnhsMzFsaExIMlZIc3Y5bk5IVG44UVRsSEdiMTgzanptai9HTTMxZ1I0QmQ3RDFUakRxVWF3NngyTFZFMC9uSXRPUUM3R0ZkZWF4S2RhN0xpNkMvcmF0ZDFxVzd0M1A0UThFMzIwcmJhY3RiNnJybnMzd3VmTjcrcE9ybTk0UWpDblozbjJPM0RyTTlTYXZNSWNQOUdwSWw4RHFNVDM5RkNkWG5EdG10UzJCc3dUNk1ZQ0xtZFpxRmM0WkZPSndybnF3emFxK3B0TGVhMUwvcmozbWMxSXZkOXRhNU9oaWpPd1NIVk1XUjB5NUR4aWVTMGFmRDJOaWkyT2FsUE1BMndEZ0tRSU4vYlhEZDlhMmZnbStzdWJUT0xSK3ZXRktPZXhUN3ZoclhuUkd6NEtzRy9iZG9RZWgrSDB4RnpKZ3F3R1gvK2Z3ZGRXUE1aV1RZd2lZUTY1ZnhRLzFSL0l1WmJuK3BocUhhYzBobjhPQUdLNndQcEZwbTU0Y1NhM1F6a2JuRXNUVHJlRkE5VzJlK0VFRHlvczFyTlF2L0s0OWZOY2V2bXNQMzdXSDc5ckRkKzNodS9id1hYdDRhTzFCNzJ3YStreWlFK1k0UEk4V284SEw2cjh6UEltcDF0TlE2b1oxOHBVTXZ5WHBOY1gyeWcwMTMrU1hEL1NYS3JoN1MzRXVLWGRyR2o5U2JBbHdRMEtlTmYwT3dSMWhiQ202VjIyTUlJMHBlZyszVndlM3N2LzFFL2hCS1lncy9iSjNhdVhqR3ZZRDE4MGhmR0x2MWVGT0hVMWh6TXExZUlCdlFZTWN6V055Y3pMd3MxZmxBKy9WRnNoMWpBM042VHBCRERiQ2ZEeUJNMUNDbEtkZjU1cnNWWnhMSTN2Y0FsNDhMcktOQ2VhVXcvRVY1VXE5aWZlaGQxN0NmNnY0UGE1V3IyYURuZ0ZrK3l0N09PcmZyMVhKYTFML1hzamZTejZoMjYvVDYwWTlZVWJmai9Sa3MvRnVWa2VaVXY1TjNHc3dxamc3TVUrMUdBK3ozRlNtNDgva1A2cmkycjhiRDY1bktJSFZsenVGT2M2Yi9hVWxscTcyRmxQaFlCdHBmTFkwZFhYalFCMFl4anpGeHFaNmJKS01mTGdQcW5NRGMvV3lxK0dyb2Zpa2V4enhuWk1IdmZqZGVDaDV2aWRwYmRQWW9MZy9LdG9YdHFFR1Rsa01YSE5kVnZIdmw0MXoyV2ZOZE8venVwb2V3eTNNYXQ0UCsrcjdQQllPcGk0SER2WlJrSzhjT1cybE5YeWRuSUgzeHBCOXN3M3hJZldsRXc5cXI3ZTh2NFFidzhlYXc3ZjRjNnJsU25WRUdTNFFyUGVPempsSjJWbkdlQ2R6SFlmMjJZLzB0SC80bitQZU9Ya2ZjSG0rNEo2N3gyTWxrSno4NUhrNGdCN3pOOW8zNzdSbHJKbWEvenRuYmpQTlNkWVhTalUyVjhJL2YwMTIvK2ZIdi8veC8zNXM3WER4NDc5L3VCL2U0YmZENHVPMGNoZlpQLzRyc1JmYjZPTVkvdGRxOTMrWGRyUTQyL0hodjJJN0RINzg0NGRuUi9hUC8vNHhtcmFpWGlpZWJTMnJBQTBsOFd6clVHay9Rclo5T3o3YWlaOEFBM2ZidlBSQ3JCZzA3QlAxRnkxN1lsWFNnS2tjWjg3MzJZaENWSlZuOTA3ZkxzK2dHMW04ZGh5RjBQRUxVU0dLcXZCdk04ODRNTStqOVRBWnJWL2UwaXpIU3RnaXo5UGp4WTRiZDVoZDNIazJkZTNvRFdUT21YYjJ6bmtQMVFKWW9WRGQxTTRvU2lyKy9tNUpPeFBwcWpaNUVYa3lKemRrUGRZV0lHL1F1M2c2cVdoSWRLelNYVS8rZnRtN2JYVmtJMjkrSlF6b2M4K2tJS0dWS0ZlNmNHNG9Ibkx2UlhhNXl3ZEhxNjBkVEdQNHpGZ1VOQmFKeVhkaDE3SXNjdEJka1ZibTZPNkVyaC9DUHRQeEhWR0l3VU16NUZkY0FjNTI4V2dxL012bHU4YzVtcnZYM1hLMHBheGFuVndWSHBBNXFVVlA1MFZ4ZURYenJBb3NWOGx2WEhXQXBQZWRYUDI5SU9KdExlMnRjbklDd1FlR2pWNkhzazhjVTZ0MDU1bHZ1dW5yUG5mSUJaNGt3cmlNd2t3ZEVWak5ES1ZsNmx6bXNSSm15R0UvOXd6MFBRQTVSU3dKZlM1K3JJc0hWL0w5OFlTdUJlUXhjbjVtY1lFeCtEalJCRmxiSzdQL3o5NmJOU21xOVB2QzMyVmQ3OWdQWU5tNzNSSHZoVmlDV21xMVV6TGNuQ0NoV2xSUVZ6dkNpZlBkMzhoL1prS2lNbFc1MWw3UE9YM1hiU2xpa3NOLytBMlc0Z2ZZNkdaT2t2dk1LSmxEWEZWclJFNmdlZmM2RnVaWEpqb296TnIwN0o1eWQ0cFZkYkh0YXBOWmVoMXkzMlIvQ2U0VXBzRmhkcngyZEhTMFpqeTdEYWdyS3JqNG9sUGlLcEE0M0xITzc4TXNUWjNUeXNKQVZJQmJZNlZKWHBOWTFMVEZZZkNOT2kvUlorQ0tidlE4STZac2N1cG94ZFJ3aHRSTjZOSDNndXFNRzZJL3Fab1RPdEZ1bVhkeXpEMkoxQ21UUHFmaU1UY295d1NIOXZsOXBlNjgzdlRpeHJ2elVQSDJYcWY1NjcwM09qbkc5N09sdEk3WVJDZkhuRGFIQ3QxL0hXTWdVeGZhMXNZMjdRQjNXckZqdUVjV3FZR3F1V2NPZ3FHaVhaeVpUTWNDbEpCYUp6ZHFIdTNPT0hVQk0wZHY5YUpINnFUMjBFRzZVcmRZaGIyVVppbmQ1RHNTaDRuTVBFaVZtaFliTkVjZDBiMk1zOVA1M01pcWx6Mk0xalJXNWRxQ08xY1RGT2VvcXlHNCtOcmJ3Um56RHFqUjNMaDZhNCszazBRWjNERkFZVFgyak1FUkdDNXB4Z2VkcDRmZjJSM1RzNVJHVHJJTEhiVWNablkzT01IN0M5VmIxREZ6c3o3WjRmZHZmZDJYdko0YXY2KytuMjBsa0liaDRjV05tbnNjdFNCVDlNZ1ozOXVjV1RkOWIyMFJpV2ppb1RJTnZCQWRobzN4M281a2xtVk1BNnN4bGQxd2NiWk1kVDgweUh5elFSR0FuRVhEVU43MEcxU3RhbWlROC9KQmg2NGsyaFhVNUw3bGZqWUg2UUdzdWdkVnAvdzlNcGdEQzAxZ0pOdm1HQ29XR2FVMXZidWNrampCOVB4SGlKWHlxcGQ2ei9TTG4rTUsvb0JCZUxESjNDTnJKM1YxQUNWVHgyaktvSHhwVG5lZ1RpZXdzRk4zdUdrc0tHMlNOWE4ydCtSNkpBdTZucUZ6MGVpRHc3MXQ5cmt6VnFvQ1JWMmwzb3FyYXNuZVNTdkdIZFZuN3Vaa3ZaNXdiOE5aN0NRck9PREdPRmM1b3JKclNEWG1ZNUlWTHZUV3dUSEdSUmxwYUpubzRMM3VsbFBtNXZZTWxBeTdGbGxQRStheW1qakpVOFo1b2xvcU1EK0QrTWE1ZFltTllPdUdETUdnZjE5YUJvblhBVm1ZaWZQNkduVjRYWVNncG5rYU1yYzhyQ1BmQzVtN1RQNzhFOXhtZzFPL1J6SytNYTk0eEo3ZXVvQ3lKcUJBK1Y2TmNqUGxZa2E4VkRMTzdXUGlVUHNGSklvdGpMOGJ0aVRlZ2F0Y21lZ0tjNmczT0hzNlUzTllxVHVzWERlSkUxenlQUytaNXlVNE5lYXZJYVVsWTMyU3VBaFNGRWIzUUdJTVR3OE92S0xIVklwSUhCTlN0Yk1TVm5BaDRqTkY4MVlmaTVSeENraWtNTmlTdUNOQmZMRnFST3FXdi9kdGNQOUhQbFFpZUFleFNNVkdhWUx6R0hVd3A0cm5iUDZKNk9vanlWdnk1bDNWcm9VbHVJYk1sZWJoWTE1WE1lam04OEFhb0h2MVBFU1NwN1FpUjFiUFdBL1dIOVQ1MHhlYytlYUxSWm1qWFNzQ1ZEczd6OENselpqU1dJVHRxL1RmZ2pKNGRHR3ZRY2ZkOTZDeUJlTkg5b0ZLVlVRcmJKM0pmbEdBc0Z1N3ZicE01dkVFQ2NyUkUxbEZKTmZHUnNCVVZhRWJkWXNVT3JzcmRXWWIwNzFiaWlCSkZHUlAvZTZnU2ZaUE85UmszS1B4SEdleDQ3QjFLbUYxSHkzVEYxVWZsYWNncTJwWDVoNTBLNFZLblZpZHd5dlZ4MFpMSnJHcjIwRDAvSTNhOHVoVlBjSWNldTJYcVh2SW1KNmxBZGF0RXpZMGllU21iclRjbWlzZmoyWlMwMFFIcXJnWFN2LzZxYkYveTRjVGYvMGo3aDVHRFdtZlZ0Z2VJKzJGMmxYTitaUDVMSFAwVEZGOWp2RkNjdU1KYm93bHV6RUlGckkyRXRGc1pWMTV0bjdKbWlIcmk1NjdTak5WUjJWSzN0UTlkQkJnbzZWUWRYRXluOVFOVmtpc0EzSC94ZzFibDNMMDlEUGMwck5xanVQMTZJbk9HT1Rhek8xcjFhNm96bGJpZWwxQjJjOHlwMmRzQk92OE9jVGNXbTZxc0pVVXo1STlBdVc3UklXSXhHWnJ5eHp4V0hoakc3YnZHZGN5Qk03ZWpkcFgyZ0ZzUjB4aG1PNWROTzQrTURYaUVoWHplZzVRSkY1MkRKbkVXY3YzK2VhdFJNMTJqMDEwZkYrMXIxWDJ0UEt1Y0lLZ2ViWkw5SWdqYzFKMEJFTUJKY3B1emNDTDh0ZjdPN3puNnVQUWs2RnIxNXY2TmxOUG5pM0dhUGdJdVVQUEcvL211NmpqUDBVb2xqSEUwbXQyUnhBSDJqcjZPZTB1VGdoTjllRjhlVGVuWUI1MlIvenZCODRtQXdVd0phTlVRbEVRZ3V1M3BiUXVUcWx6OU8wZU1hbm53cmpwSG8xQXhrUDAvVFRSMmYrcHF1dWZ6M0JmQlBVL1F6NjcyMDNOODBBbWUzRDBJYnBSR09pSUcrVHNyeEJYbEtteGhXaERuZFdGdU9MdTJkbHN2c0JjM053cTVvdzIzcjdPc3huTnJiY25PVDNjS2JONm9YWndvQTVUZnZhS2lyWHZLL1hvUWEyVUtuaTdTdkNOTW1QWVBIOWRYRWNiZVUvampHblBLVUZNM25iMkxGQTVSUEZieC9zdzRpNG8vOUp1M1c1blJFM1BpR0d1L1hxYnQvQjg0UzFNUSt6aWZjN1I2WDR1MFk0bjNmdTF0WjFGeWUwdFpiRjFJMXJuWjY3S2NHNHdsZEN6dmF5aWlNcHFYTDNSQ2RTSmpPYVd4ZytCUkJtRFY5OVMwQ01sdlZNTmwxVnBWTGdtc3dybDkxMVQ2VTlCdGJsRWtid0dxeG42ZzRNOUdmZWFDSXlDV2htTDI0UnIwN3FKSExpaEY5Z2RZT1djTStwVXFjdUM1T2hCWkhma2kyVU9wSStNazZOSDNTVWEwek9laWZYbkMxUGhiaVo5QkV2eGZYYzdJWE1qcWYzM3UwR3BxanhkVHhBckpvNUVOSmFsYXF3a3Q2K0V5cW5pYnRkYkhwMEdXcEU5SGREYmtaeWlNMmR5aWdJeXFJT05HKytXWG04Z0Y5U0lxaUY5SHJCRFV3Uk5xajVNKzVrTHZxOWNtSE5EN3A1YkpRYWJLcHM2YStZNmZncks2T0ZZazNteHQyLzc2cm5PWFNtcmthTTB3Y0VtWWRLT1pVQ0JtcVBsZU42K3pBM3FORHFhcS8veisyNkNuRUN2d0d5T1A4bEtYMUNXZDVxL1QyUFJPWVVyTHc4YW83Um0yMkZzNnFoT1h0K1hSNWQ2ZXlVZEh4OFBaODA4TmZ2TlA1bjFleE5QTXJUMkphMFpsTlJZeHRGTE5GeDNyOE9WT3JDcGFsemltdVVxVkZFVGFnbGhrems2Q2N4aS9SallwaG96OWVnRWtWY3JQb3I3Ly9qNFNIQldGbUtrYm1PNHBpNE95UmgyaEw2TjNpMTN3ZWtOQWpzTVhrcjJ2OGd6cmpBR3RuRU5iMUZTZFA0ZXN1dmJQRnlHcitOVy90cXVnb0FuZVVQQ3VFM1VrYXVqL3g2emcrL2lNZDBMY0Fqbk5EbmYwKy9zcUlET0xVRGtNWGRVbWpjNVJuTk4zUmJ5YzZlcUxHeHNCQ2VlZjQrK3h0VG1kZUY0RWFLd3h0aGxQcGNvdGRQOU1zbVBYU2xSWnhUUWVhMklqMjErUEoxZ1RFaWNRN0V6WDZ5N2w3c2YvN3ZzMWRVUXRVVk1sRkkwYlRIcS9uZzdiK3IyMkQrM0Y5N1VvbE8yWlp5SjhXaU1HM3VtZXNHTkFkUlV5YnJpK0F0UXdYKzBabmc5dXVQNmpxN0ZiMmxkbW4zUFp2bXpkMW4yRGQ5M0l6L1o2MWh2NnBTcXJHeTJuN24zaVhMMTNjYUk5d3NrRW5lNVBlaWJrMzFIZE9BQ2JNeERCanlMdHdhUnRyUE0wUzZKdTFqUDdXMm1mdi9aYWVmOHZydDcyUTh1dTdKNE1mbjlYbGIxbHA3UERYUUJWUnBRYk9MdVorUVo1VGwwODdPa3ZjMFo1MzIvZC8zZTd6eitmY050RW5mYzNYdUNtSDJFS1dKeC9zUDlMOC9KY1AxbzczMFlZMUpsQWVyRzRvczlJbGRKOEFtLzNPUjkwN09kekFHbTZ0Tmg5WjdMN2pGRGh1RnRhVjJSdXhTU09CNkZETWNqZ1pPWk9ZZzUweFNINHozV0grVDVGZFFJT0pZZ2QvK3BpVDlodUkzTm5mcEN2dkp6aHRuYTE4YUIxUmdFWGtlOVlDVTRlZFRCNE1CN3VNQ3FOYWM3aWdGamRjNjBsN1dHdmlQZ2RkQmx1RkovY0R4Q2tSSURLSG9ZNDdNYnd2cGMyWWJOVlNLQ2p4bnIzelFHQVkwYkx2Q3NMZWhMYTdIVFVkZVcwWVExUXI3Ym9mMzhMNnRYVzZicVcyRndjTXh5Vjk4SHZWTGYxYldWWTF6M0hzV0ppT3pscEsrYjl0bnBmcHJnZzBweVFhcUVrbUV2K1Roa0RPWmVFSGlDNDdYOWpENVZyUnk2WWk5SkIvZUd1alhqSnprK3FBSGVvbU41djVidDV5VXFnaFVjSG82aXd0NXpsRDZTZW1UTk1VdytSM3V3ZEE5SWNVTlp0YStMYlpEOUV3VjJiM1NnbUk0VWQxMlN5OEI2ZGxmUDZKUGU3WUY4WDVuWmhoMjRJYUxPTlZrM0pCK25PVS9xaENUV2hNdFZDV2lOdUtINkZKZlFmYUFlQ0djUjdUR1JlS2lqOW0zamVseFVVcUN2NXg0dThoNHFNV1pyTVdDcjFkNC9mZTBlS25HNCtyeXpTVFZXSytUOXVmRmVIUWYrK2pYY3FudGlLM0oxMzYrTnJTanZ4LzV3dCtyT0F1ZGRPRzhGbkNESDdDUGZEYS9ndkV2ZE1EaER6L2U5Y0xIOE1CQjFRSVk2U1FiYmVPajNLR1lSMWhmSC9LMUkvQUI0eVFPNUJxWm5PNmh5SlBYQU1uY0RjL3g3Ly9pOWYvemVQNnJ1SDZVdVR3OXlLcWc1SmYyY3ovVFZ5bjRudVM3TWFYSi9KRWJuanJoY3NUYmg4Q1M1eHdWNkpETXBlSjkyV3UrVGhhdzlUNVdZci9leVh1Ym5GWkRxek8ySEtzZ2hpbXlqQ1hWVGJHZ1hONkwxVVhpKy9HL0FqVXI0QkVsUDAwM3JyMlhZVk80RW1jMy9CSHdLN0hsbDJMdks4MWlWTE9NWTRBMG92VDM3ZkZzSTExNWlxcUorbi9lYW93ZHF6aGRlTndDY2ZacG4wcHlLN3Zrb2h1dUdyVVpTcDRGclFSMG0rTkMxbzZ0ZkErNG95OTJnY09uNXBtN2RVTnZZTTZxT3lYTmRIQ0w0SFJ4UFRuSmVxckxYREJ6bUFGOFd1My9NMUpOZGlpMWkrTURuTzJubnN1S3JPNnM5VTIyMlJObm1QajdvTUlXT0pjdkxKZW9BZGsxVmJIaitwS01UcU0wQ3JqU3BwekR1Yi80YW5JVGEybEhRQnBsdDJpZHBES1NFaXhCcWU5eEQrVG5zazFVdTczUEU1SE9jUDhSaXU3UldQVW5Valo3a3NOVkR3Y1NjMUhYWGt1MkZKanBZOHJwY2JDbCtZUGRJRERXaEtqeTg1cVUzejdRUFB3N2N4amowakVzMVZhUU9WYlMxd3hhb2VlZTdRUC8xTGcxVTdaWEVybFRsRHViZlFxdnJKcTNEV0dsY2ZYTUE2dWNUTTZOb3hYS0NzZFR2cVdmSGFFb01QN1d2RU45UXZvTkNjb3VCb1A1YXRpZjlsZXFvVjk5dFRPY2VZTUhIc2IxRmgvcHo3dUUxN2x4ekJkVXVjYTVWVWxicWQxVFFlcUJ1SWxXeHh1U2NXeHhocms5MlQzUFVKNytoNXJ5YThjK0pTbjBXVll5bm5PRVV4NVhSclFDK2tkR1UzQzA2Z2k2Rnd0ZWVuTnhMMmJoQlhKbXFyWEdsSlZBWHBqeEs2R1A5VzZueFdPUTU2Y0hKcnM1UjdaQThoZUlUTS8za25Gby9WK2VtT0VxbnJLZmNHOVAzR1M5TDI3UURkN3VoempGZlBxL0s4OGZLL05JOFBEVEZSdTZNU0RxbGZlWjlWbVhtQ2Jqb0NzNEZ4WGxpcGJqbXBzOVFmWDY4M3ZRM012Rmtrdk9sU2tCTUZTdkpOeUMyZEtQOHM1UE1EWVlEUE9DeVduQnBIRnFQczl2dlpINWZFL3FHSWhjQjVxTWQ0QkF3aWpTMkJtVzU2UjZIS09iSzdIZ2w1citDZ24ycXFVUE9CNG4xSWxhNE1kMzFkVzFMOGFDSlF2dmVvMjZvSjFzcFZqcTBoTHBRL2hsWncxMWJIOGc0bkI1c1kvcGF4NDMxSVZkeWk2aVMvMk5uMXF4bXlDcmJYN1RNcVkvMVZvVWFqN3JIMnpMRjBWbzRNYkxmeFo0aFYxQTlMdWFINXZLTitKcmcrVExUbm1CWW5iY0txcFprZmNGNnVsdC9xOHZTMXNrZU1wWndqMkpGTGFvaGMzRkR4TTZmOGQ3VHk1eXY2M0dTcWpvamlEemN4UGxoWGJzVys0cVZwdVJDWE0zVWkrazROSEJqOEF2ckxkOU9GRU1ITW5BSGpSZlJEZXBVUVltNGhubzFVd3lmL3dXMVJySXZLc0hwTDZsalZzSmxmZkhhVFBQcXIxQUFyK3IwUTgvTlBNeExYUVZocU9tS05mcm4xV3c1ei9IUm5ybCtZcitkNWpRTE45Uk9yaEtrZWxqejJ1dHdSR0owMUJ2NGVEdW1Pbk1CeDEwbXVjMGw2eWpYaWpMblpuay9oT1lCT3VYUGxNWGhuOHB2YXRhckJDelpFNTlKbFQ1SXJYT3N1Z3Rndm9wNkV1OEFMcTdobld3RDNPMUFvNEg5ZXdVNlRwUkh1Y2ZoRk5UM3NSR2NvSWJ4eERxaEd5TGY3bTJxanRFS0s2MkRiV2luc211NlNvbEtiUDM3cEgyNHhkT2ZhUkxyeld2c3JkVTVDSlg2V3NlTTlzUmw5K21lMW5DV25hUDU0eVR4Wi8vMk5UWG9aS3g5ZHp2d0h6bzlpRzVUdWZGZmVRLzVBYjRydmU0cTVZQzVFWWtocDc1alhHUFdHempqY0xHMHpQRUZOT2ZTdXNmYU13ZVJiVFFMNnhrdXkxc1k3NFBFMmVxaXUxa3VVc2ZML1BWUW95OE1xdFhhTkxLTVpzdzBLeGRPQlhlVCtuMmFndk5xZHVjOFJwVzNlM2MxOWFVbm5sR2dOV05IV0pGQTcwSFF5Z0s5Rmh5MkpFZEhVUVZYaHdYVk5VdzBDVmVnelpYcU81RmNLbkREYTVQV1ZiSnpnT1YzbStHcXZad1ppUnRGZ3Q5MWxPYlpVMTRPY0MzYVZ3T09EYzFINlRrcjFnOG5TQjMwZGNycEU4NUx5aHRuV2hiVTVhNnN6MWUvbmxwekgwdTVOSC9KZkVrdzBsdy9rem45cWFMVFgzSVBvTE1IK2c5VHhtRUNIYTJERzZtK0ZiWmtYc3ZJektGVnVac0FvdXNQTkNTQjAyZThMRzFEdm5pOVRiSVhsODJ4bTlwVlBGcTd5bnY3aWJGTVRhZkNyejJYSEN6M0txdnJTTmRPK3lUb0NKSjFJcjcvRm91Y3JuTmFzdzI4RG5XUXNEdXE3T29sbkRNNkozWEc5ZVU4MUFNbzYzY3lTdFJiY1l3bzM0SGp2YWVIajFuN09scGRsdGFXNi9LMVR4eFhQZ3pGYzJXTVB6VHBsRGYyY04zWHplSFI3Nk54R0dJNkI3RFhsOWNMcVBJMkdWOTZwZ2pjU242bVpMUVM2ZC8yZUR1V0xLTzVyck5mVkhLaDBPVTlEb09qWjBqZitxL3RpdmtUNkxadVM1eGJ5UHFPUDFPcktxNE5abU5GVnMvekhZTzZsYnU5d2RsdURIeHN5R1IrcnZ0NnNLRmFyUGFlY1pzM1RBY20wVHBOcjhWNUdWbW54MEVqY1ZtVnhIT3Z3anlldUdGcjR4bGpxb0dxV0JTYnB3U2hZNHd5MzBISEZsRzNLc3EzM3BQWXd6WjltQ2ZRQncyMWd3ZWFqb0RsUDVKNG11d3BicFRoeElTT1FjNi9jdmNrV2pmMWRqYkRKSWhha29udWt0SWl2M2RqbStDRzRmZDFUN1pNc3ZkT0EzSlA1SnlyZGpZdjJQMHZscTdpbnowNEZ5bG5jNkpvUjl1NHZsSjlGWmFmUlpYM2RQWjc2ZDVPWGNDZ3J3K09IRFgzOU92b3RWK3FIK0FZVFZHZnJOUzVUZVRHVFdheXczVWYrTCtoYnhGZHZwbXpmZlkxdVV3RG9pNjJuOFZXOWZHV3FSNXB3bUVXNDZjTGpkM0lmcVdCYXYraDN5WHphQndNT3lxcTVIUlNxbGVaNWgvOUFMNWpWVnBuNmd4MHF0UFlMNzBtTXBxL2NOaHE0T2RqYWVxT05jUnU5RXpKeEtoN3ZGSmZMVU1PY0hlY1lQQ2doeGUyenNNUXZWaUdmTUg2NG1RcHJlTlFLdE0xTHVKNUYydnUzZmJsM2pTQjE2a2Rqbmw5dVRmdGNzcjI4T1E4YnVqK2JmVjkveU5hN2d5cGV6VEN4RlVDRHhmaS83K2Z6Tmx1LzBNK3FrTzBUejgvZTlhYXFkSWpwazVLT2JXM3R5b2M5ckpjbTV4TmhlOWhjVTNSZTJBdTV2UE9xcm1zVmNLeDN2TlpBYy9Ya1krVzJUNDZDbXJtN3ovRjkxbW1YWWNON1NFdXcxSmFsNC9xVHNpdnVLRTJCYjNYaHFNSEIzQmgwZVU5aVMyU3VrRkRoZDRyalVjNXhvOWlDQXU0OERTT2hPOEE3SGhJOHB2OFdtcGx6aHVjTTloVTYrSTlWUDQ1VVJjRzlIU28vaHAxRUEvSFo3Y1hwTzlsK0NBeTk0Q1gyNjZpd1VTdXNhbUt1eXJrL2RlTlJ5M2xLcnVOTW5mT1J6MUU5cmxWb2pkRjgzdmxldmFNNlR2SlU3MFFUYWFSK3NxMVVVaE1oUnVnSTMwc1h0ODNUcHVSZXJGbEVpL0tseWZocFVzdzl3ODBHaGVUV3g0RjR5bHJFdFRaZWdLWGdtTlRVaXp5Rzhtam5uVHYxZW9TOS9ONUxOUVM0clNIamVKVXU5RDJIZU1xbDJsN1ZhL1ZxcnRQT0haVGp4WmFOM3QxZExTRzNtSjBvVm84UFhXUFEvZlE3OEs2by8vV3hnMEhkSU1nZHluVjBKdUcyaDdySlhpOUdnNXpEc2svYTJvMEw1UWc2Vm1JOVRIbXlyKzBRclMxakpmL01Td201NHNMdWljMU5YOFlqd0tsdWl2Q3ZJdHMwOTR6VEVYcUxLcTBUamhrT3VabE9vZ0tXcnNoU3ZaYnJDT2Zjc0svY3o0eXlYMHE2OVZWbjlOVDN3Mjl3S3U1ZnlCZGkyd0ZpV2RKUnBkUmNIZ09ITk5POWxONmhyNjhQUXNIQUhpMnp6Z1dQNDJqWENlbm9mRWcxMjRvNTE5VjRpeno2NmE2N2UzZDA3bFg5cWZjcmdlQkxlS09TQjRmVG80dXVOVnRSR3pJMW8zVXRXZU9KYXhBTE16N0pvZktqck5kUDhDNmxQWUJxYXMyblhPbUR6bU1aVnlTZFRZRTdXNTFPRnMwdTBPcHFjNFhpOVBUWFdXcjVJV2Y1RzJVOU55cVlWNTV6Sk96eG9ZemRaOFg3dzFuNm8wbjJkM2Y2VGxTOEhmNmpORXMyVHZ6NzBPeXpNSFdOaWRmd0dEQ2VoN2h4amllTGZLd0svZjczSlRzVjR2cjJXMk1COU9PaUtHak5hNmsxaGMxL1FlZU1xQTlSamtwQmJwWmpJY2tPbSt5ZXVjZWIxR1FxN2RYelpzbDNjZXE1MGJkVzQzZEVtMFNxdnNKK2pwVWUvV3J1aDUxY0pBUCtyNlBzSSt4YlpLWTlwRTJIL3pkdjk5RG5zU1pJWFBJR0pBNHFDNXZKdFdqNXMvSUFCOFFYOUFodXRWYzNpU091V1g0R3hxbjdVbnVhNW1qMUJYWjBEWWZQTThWN2dFdGdxNXczaVB1SEE0K0dOMEVTL2xFcC9QeEdldFgzOU1YVDNmOHRocjAvYysrcm0wMDExaUJudWJUciswWVkzbXhSWWRLL1BIYTF3YmQ5UXE4OUx1OVlnQTR6RmwyalFrYVc4Qjljc05nWTFPTzNpSDFybGxVd1VCU25PZnM2VTd5MUU5eStlUllTVzgxY0lpaXAxKzNwL291NEkrbUZURFNYK05GZjJiK1BNd0pkUzBpWSt6cEtMclJWbEpzY3hBNXhuUmpHeS9BMjRRK1hXTWs1ZzB3Yno0bUZlNlZhZmpTbnREMTdDa295dm9PeVA2SDFzcHdhdHlvK253cWRidS9yZTk4S2xZRzdOL2U1dGhxUFZoN05JWUZEMkF5UG9tdlU2UkNiZTVqUnZ1QldBOVdWdlQwOVpIK25nM3phWmgvN1hmTjlkYmFBbTV1eWpmai9oT3MzMFNlZmZxOXEwdVYvZUhlWCtMcGEyL2NKSEV5WGdUZEN1djZnUjVlRUhzNk9rTE5MYXQ1SDRCZUE3OCtpYmQxOENJTEhRUG1NUFg1YTFkWkExM0ltMWc4azJxUG02UG41aldWZFRpcTRMb2xpbTgxSytrTkYvY3NNbkVXUXZreGZtMHU2dGx0VE5XNjlSRVMvM3Rkem5uMkFFdjJFV3BCWDdmUEh2VGpSZjB1VmJiQ0srT1JadW9vSldkTjgwenVENGRlUVBVTlFFL2hmNnpHVmw2TGVUQk93RWNFSFdXbWplRHRjS1NlUFlYaVBFUnQ2MkkrTWpwNWhsU3FKMTJsOWpJRWY3bld4U3ZSa3hQcUNzOFpQM2JPb0xKOXBub3R0em9lL1VIZE9zc2hBRTlnRXR0c2hoMDJQcUJ4Mm9wRWJaam42YjlZMzJycnNmeWx0U1o2M1h0ZEtLcXphODh5dm9sejJ4aEh0amw1b0dQeW5Kd3kwZDZkZjFML2Y1YjhiWlhxZnFNWHh5VHhFZmhHbjNFUGdhWUVPWnV0eW5YTDZqWHFtcmtnK0JVOFAxNUhMNjZ1bld4ZFcySDlVL21QOXRGVGZSeE9RWmNoMGEvdDBUNEk4NDZsdlpCMDdLbVB3cVhLdWE2QmpvVWJjUThQUkgwYWRDL0NEYmY2MlY3b1VacUpkZllmNGFmR1lRN2VHV2xzeDd3ME1qcVZSOHU0SHFqZUFwdGZzMVMvd0gxeURGdVZxelprOS9yMXVtczYzdjlrZndxUks1N3hqdWdOZkx5aVdQcHlYOFZITmFPWHYwa25LTlhqcmxySG5YUCtHSy8xZ1ora2ZIQ01aakRzY0t5NkxHTFZZOCtRajVZNXlNVVdWbm1PZGJIZVZYRVJGYjBPSHZrOWZIdUczL2FDN0Y4TjcreUcwNW5RKzd6bGhsQk15ZmF4NzRRNER6UGM1QlhWOEFHdWhuNE43STdBNmVjNHVmemE4VVR3eUFETkV1QmpnQll6NzlXT1pkekx4ZUhjY0xDdE1sNVRJZmVhOWI4cmovbUM5Y3ZkQmpwaVE0dkl2dVJHOTFobHJuMGc2RnlDSnhhTjB5Z21OaituU1RRUDZCNEFPa1VUc2wrdXNkSmNPOFkxK01xY1QvTFE2djJHbWMzMm9FUTcvbFlYUGRFbFNuckw0bThIRGtMKzcwMzlheWt1LysvUjY2cWVZNDdQMkZTcGhseTNUQi9xcjlSZEVudzk2K1VLM2FUbmtLMWhRQTZYMjU5SXNIVCtHZXZUdU9UTWFWQmRzRURxOTZhK283QTRxTWQxc2ZwTHg1ejg3ajM4N2ozODdqMzg3ajM4N2ozODdqMzg3ajM4N2ozOGZiMEhvN21wR1ROcE9NeG9lSjdzam9BZFRYUmJMNkpPWW1RblBvK3RzRXE5VXRDM1pGeFR1bCs1SWZoMVB6RmVLdEh1TGNTNUpOcXRTZjdJc1NXZ0RRbDExdVE5REhkRXNhWGtXcFV4Z2p5bjZEeDl2enE0cGZ6WFQrQUg5ZUJvRzljOXJsU1BxOGtIcmxwRCtNVGFxNktkT3B6Qm1CVjc4WURlQW9JYXpYTnFjd1BRWnkrckJ6N3FMYkRQQ1h0b3h0Y0pjckFoMWVNSmNHOGNKRHI5NEdWZWVhM1NXaHBiNHpibzRzbEh4NXhRVFRtYVgzR3QxTHQ4SDdqek9uMnQ1UHZrU2x6TkdweUJTbDdWMWE4bmxlcWFWTDlXNG9GYmMzODJFdS9janVpcERaeHNNZDlOK3lnenJyOUp1UWJEa3JPVDZsUnJVVCt0VGZsdU9ONDVwaDJJOVkreXZQYWZwb1BybWVQQTdnNmExYjFWVVd3YjA4N0hURDA0WnBLZkxTMWp1c0hRQjRZeFQ3Q3hpUitiUGlBeDNDL3Vjd1BQcXIyckVLdVIvS1IxR2lyTnN3ZGMvRllrK0srU3ZQK1l0eTRjY3hyZ29oeTQ0cndzMDk4dkd1ZTh2c2FRNFhERjE0cXVjOGV6TkcwZjY4SEdvdHBDTjdsYTFzL1RFM1NJQlY5QnY5K2R2aThpOVdBWmd3RFRlSWJFMVVmY0dFdjkxOGtGTkhMTWdXODFJSmNVUEhLMXlPdmRhd1F6SFEyL3IxOEQ0TmZmUEpkYnYzVkJOd1J5N0Z0dlpzN0pIeG9KMS9pL1JwMUwvTjZUczlyQ2lVK3p5dXIzazIvOUh2RFIzN0krN0l2YjEyVnJtL3BUaW5GVDRzZTVVdi9yNTJUMy8vM3hmLzdqZi8reGRjS1BQLzc3RC9lWGQvalg0ZVBYZWVWK3BQLzR6OWo1MkI1L25jTC9YTzMrVi9peENsYUhEK2VYNjYrMmg2T3pKVytJbkRENDR6Lys4SnlqODhkLy96R2NTY2RPcUYwY2xIYU8rcnAyY1F6bzBKK2dTcjhkblp6WWowRzV1MkZkT3lGMUd1cDNtV3NNU3U5K3FpTlFPS2NWOTMwNnVwQ05aVlhCazErYVZkNDkyZ282RFVOZ0NrTTJTYkl4K3QzQ1BmYXN5M0RkajRmcjlsdFNIVm1wUjlzSXlJNFFzRjJKS2pXU1VZMmF3bTdRL0dZWjZPVDFCaktlTmZmNHNvZFZBTE1YdXFUb0FrN2R1ZS9mTFRuRGtjOTRTOUZJUkhSMlF6SHlsUURCUTM2Ylo3RE9pTTdIVGc0YzQ3cDNGUVE3K0N4VnRHSHZ1KzdkeG5Ub2tDeGhwWTR6djZ1Yi9xNjVIc1M4NCtYcVY5a050VVBoT0xEZHhWV0NrOTFBQjh2c2YrdnIyWHR4TXZlaXhwYlNnaDFCVkxNRGxrZlNJZVFySDloSFRBV242V05OalNCU05BZXZ0Qk9kN2hERG1mcW5xN1JPQ3pJWFhuZkw0WmFyZXpVemFBQkFDQ1VuUy9LY3gxaVpwaEZlemc1YThCMDNUSlRrdXBPYjEzTXliMm5wYk1kbkhLZytLSDJBS3pDb1lKeVNIZS9CUGQreCtxdmVkeWdIbnE1UmgrOHdkV2tFZFRWekxGbUduRWJPVEtHeTM4M2NBLzhkZ09CaXV4Uy9MMlZrYUFkWDkvM1JoTThORXJuS2ZycWJnM0x4YVlMVUFWcVA1NWJpQjlqb1prNlNCMnk1dlBuTjFiNnljNXJ2bWpkc2dNS01Vcy91VzNjbmJGV0gzYTQybWFYWEliK0Y3R0hCbmZvMXVOK08xNDZPanRhTVo5NEJkV3dGaDJGMFNod1BFdmM5MXBWK21FR3FjL3FiQjZJNjNSb3JUZktheENLNkxRNkRiOVFWaWo0WHBvQ1h6ZFlwMDUyNmJUR2xuaUYxT25wNzdPSytJVkhCbjFScENwMW9KODg3T2VhZVpCR1U1WjlUalprYmxBR0RRL3Y4dmxKM1htOTZjZVBkZWFoNGU2L1QvUFhlRzUwYzQvdlpVbHBIYktLVFkwNmJRNFh1OFk0eGtLbERibXRqbTNhQU82M1lNZHdqMjZkQWNkMHpCOEZRMFM3T1RLWmpBU3BOclpNYk5ZOTJaNXc2bEptanQzcVJMWFY1ZStodVhhbVRyY0orVERPb2J2SWRpZnRGWmg2a0tsS0xEWnFqanVpc3hwbnpmRzVrbGRVZVJwSWFxOEJ0d1Rtc0NXcDQxSEVSSElidDdlQ01lWGZXYUc1Y3ZiWEgyMG1pV3U0WW9QNGFlOGJnQ095Yk5CdUZydGpENyt5TzZYbE5JelhaaFc1ZkRtdThHNXpnL1lYS011cVlPVzJmN1BEN3Q3N3VTMTVQamQ5WDM4KzJFa2pEOFBEaVJzMDlqbHFReFhva2p1aHR6cXpUdjdlMmlFUlE4VkNaQmw2SURzUEdlRzlITXN1QXBvSFZtTXB1dURoYnByb2ZHbVMrMmFCV1FNNm5ZU2h2K2cycXBEVTB5Qm44b0h0WUVva0xTbmZmNnJyNUErUHZRVVdNN0RXV2lRN2U2Mjc1MFpEZUtqSzhhT1VVVVJkZmdXMFh1QXBFK1JtRlVXdFdnckNyNG1iT2xDbFRkdVBvS2FpUXlmMTFseVF6QThTTjBLMkhPVUQyT0ZEVERDUkhUeFVmYWZUT016eFFtMGhVcVVRSExqZFNENUJWUVBiV0RLRHpzcUlLWkttelBJM3JTbFJhbUFxS1VHbGxidTl1cEo1eGVHMXk5VDdLekcvRnVSMmNXNFdsOVNJdVFZOFVkQUVZeXZaSmp2TndyVTVXM2NRMmZSS1hnZ0tuMVlBSy9qSHJycDhvRTRwemJrdkdKWFUvVUtrRFF0aUtidU9FWWVmK2UyYUZqbnVDczhhS092MXhsejBTTzFKMXY2S0tTR1dHYVhrSHR2S3o1RWdmVUU2SnlCb3hnNnhTMWpCUnNwTCtGSlN4U2xUZnFpTG15aXV6WEQyL1pDNFdkRG1TcXVOejlnbFdJVTVjK2FBN1QrS2hxWXdCVlM2NDk4RVpuYkNoejJRZlFKSTJTbEU0b0NLNG5DVnVtTjZKVlUvM2VNWFdFSE9KRkpVQW1CUFNjcTQwRC9tZFhuVkM5aGk3TVFoY0tXRzRMdDBHdW5DVTd4UG1JaGs3eVRHYVBodTdXb2p1cVU3V0xTaS9KNGhQTng1OUcwYXREbHFNaDFORXE4YzNyNTBYWFcweDY3d3NwNFpXMnVWTHUxRWNQVGtsODIxTnpxMlBHWXp6M3V0Y2xxN3lQZU8wQXE1eVBhajRrRGhCR3RaWWIrTjVOM29LcXFsMnBldEJwMUNvZkluVkxyeFM0MUdrb3NYbUlsU3FCcktsSEFNKzU1Z0xDa05EWEdDZktCdnYyNnFXQldwQUtIN3JlQi9zT1VLMWFqS1RIYWhZb2NOeEdMVDhvYmxYaDRqdE82dmwyWWlra3huTDJkZWp6Wi9EK1B0bUVHMEt1NWtzNXF6SldFY25PM1VnVEpqaVpId1NSVWx0RktjZGFJN3NuQVoycU1tNFRPbUVYTE9ySFMxemY4WXJkVDRxUkI2UXZNZ1hGRHdYMTlGVE9ncmt2Y3VqMDBBcnNwY0FLaWFTU1F5eHQyOXJZYmtxL1NtQ21YZGt1VnExMDV0S0x1MGswVnhNbkY4MFRscVR2WjdtVWRyQnJhQVExUWUwcENiYjVxQlowaG1LUE9NS1o0NXRYTU9iNmluTERiL0QvRE0zN1gvMW8rOUxjM2JZRGVYangrVDErN3F2U1grK3pZdm5saHNpaWVlQVpSMFpOaWUrOVY5SGwwTGx1WWVJMGluTEYraWU2T2l0UmwrM2ZYZEZ6ekl4cm1HZG5EVVpmL0ljRWpTRE1TbGpCWkc5YjJPWlFkenYrSnMzaUNGUjREUkd5N2VldTZleHFVek9ycDBidFhkNFZxeUtkNk5TcS96VDk3KyszcFF4dVM1VnZZSnhHSGJVaG0yZ1h6QXZWK29SSzAzSjZZME8xR0dUeE5hajBzNzBLRlkzdzA3N3hZTnJ0SlV5aCthaS9kS0l1NkFveXBWSzdaNTNOR2VUN1Z2K21aKzYwcGF4cXd6Yjk0eXI5TDVxWC9xdm8rWGJxdjFudjFOWE9ZM0hQVWt0YmUyR3JSTXdrd0Qxek5EeTlId0pvVHZJSEFmYzZMSjB5aGc5R2xwTWF1MlQzZWk5L1EvZkoydU9rZHRBYTNJMlYyQmNWWHlPRUhlVFovYU5xdDVZSjJ4b0VwazNiclRjbXNIaCtMYitmaGlTV0gvVFBSbzAzdi8xMW1uL01pTHB6eC9SNVp3NXYyZUgvVWM4YmFWZHA0ZElNT29DMmkxM3VQbUVNenRqTEU3ZkxVQXNjTVhIYnFwTVJ4MkZnZGtsdnNmVnRUVTRjSURTRWZ6OWwyM0NPVzB1NUpZNmtjYmFRaDcvbkVuSU5xV2d5N3E1S3BMSFB4Y1NlbDFzME1LVXROZUpoT1lMdVRXY29zMEIzbE1TSTZVeDFmWHdNV1BYMjZEZWJORjZINmJYbnkrazRNYzhhQzNtMGxHYnIxaE1wblJQVm1NZ0ZlV1lORlpKbkZkcnJKKytQQ3BjRTFtbDhMVHI2T1BockptbmxMejV1eEFBZGphZnlIMmZ5K2JGdkFCcFY4azFWMmxkUGhhSjZtamwvSEtTL1J6RUZTNVZNdVhLbnhSQkF3cThnSGJqRHVON2htVGRZOXAvaVF0VWVhdXlnWTZPMGR4akV4M0pXZkFWeGhBZGo1eTZaT0ZZd0dkSURQSExwdWZJMFRHOGlPZUZjTjFadHNhVzlCMUMxS2lxZUFqNTh1eExlWEVsdHpCYlJ3ZWJ4aWNUckZ6M1ZtT1RQeDdKT2F4MmJlTWE1RHAwMUt1WnNXc0ZaeHlvWjZ3SDY0K1o2cnM5OVFETUZxYnFJQ0JxOTd3Znh1NmR6RCtJZ2RoekFLU1k2SFowTStaTFJNK3ZHWFduZWptQTAvWk1KV09rMkdWdXo3eFczYU1PcDY1KzlWUFgzTEdFRzJyTVZjTm9uMk82c3cwcDd4a0ZlSXVPQmZXazRuSHVTTXRGQ0k0K3B5L1VQemZDK0VlNEFUMkJXZ3pHcVRDSDNMQWxKWTdhakhGRXpobnF3c0crWjVWNVhpbExNUjlWMUdCOVBuYU5SYUlTN2tHT2N5SHJnTlprRkVSZFlIVG1tRkRDc0xQQzFobnJ5SC9JZEJRVUZ5cWpyTHJwWis3VjVCNHArMUVYVjl1NHhyYnA3V3d6WDRHaktsSTRjMmJVVmhnV1BqdEw2dGgrZWtaRExzWVFlTUo3cUdOb3lYTms2SzRVaWZmTE5qZEx6eHpzZjhjSWY5M1puekMxcXZjNHhseUZncktCN2IzZFFGR3FZSkh1Z1F4WkJzK09QQjhMOG8ra1RsemdpRjZyZnZ4Rkpxbmc2aWkxVHJqRWFmT2h3MkgyODREWm9XcVd6Y0RyZVdjM1BQTHpFOVNrTGVIc1hzamFxQ1F2SVB2aHpEYW0reFIxcVcyd0FYMDUyaHVqUFRyUndmdkFYaE43UkRCK0g2RVdWRUljVjFDcnNCcXFYQlBSKzdyUUJEWFQ3bmlDWnVRc2wwazhlTFpYS3FDOCs1cDZkaHZUclJ1aStXSnhnZHI1SWtRYnA2eHVJZUN5aGl1MXc5eWRJQzZCUFlYV3dPTyszanpqRW1XVVc3ZWk4YjlCM2RJeTVMTkhYYzE0bldjNW5yY3ZHSmhrN2VqemRjZVgzVTBONS9pamNXWC9QdUpod0Y0M0Q5Zmg2N2oxVmx6YkFaVWVuTUc1MVZGNlNUL2IxelZ5VnBKOTBLZEtTTUdwbU8xY1VxZnAwdlhyVWlkZmlha3JuU0NXaDdtanJTMEZnZXJTRU5ha2ZLYTlMK3BlYXV1dGdMdFkydVE4TGp2clNsRGxwVWpuaCtlYUZUL1RzZEl5L1FGemZWMFdNMW9xdU16bXJ3RkFuUS9OeFBWR3dvcTh0d3JjTmhLWHZwTHh1ZCt2UlF5cm9KYXhSVWNySlBsQUs2UUtRdGU5cFdneHh6TWt1SkxTWnpwYWptWjB6eHF0S0VPVDdWMFVPOEVkTjVXWE91NHM4YWlzYjZkelo4Rk5zM2hmQzA2T0ljdDR2bHVPSnM5eGZNR00yVmx6TFJma2ZTelBMV0dNV2pQMVpKdHUvbm9uTWZ4TVBWaGtiVkNXdW1RWkxzTkpCSzlvSnRRbEkzVmp6K1R1bEQwNzY1NmRtcmpNbExGS2hHdSswdjdETkRDbHFUWU0wR0s2a2w3dTVoU3RoYndtZis5dzVYeE51c1Yvc0Q0SngrYkU0UFNqQjRGZEsvYTFwSG80aXIwNlJIdlBpT1NmdzQxNjArT2NQRW01RUIxeEk1K3hrdXRBWThobmQ3c1JNRnR5Z0Ezb2lWZUpLMHJxOW9QQXBteHNNYTY0ZlhZaG15OHdGek5xVHVCb091ZzVzMXExLzM5K3o0a3FsQW56dkMyUDVvT3hRK01NYWFwc3ZsSzN2NUo1WmNRVXEvT21IVTRtT3ZDKytiOE1TZTRoVGQ3L2lBcGpqQXJZb3J1NVJPdnVkTy8zTGFwdUFyVjJ6bHNBZDFLYSt5WjVMdnlmS3ZTVk9lR1JhekY4ejVTY0s2L1VDUnZpaHozRHJCNnNoRjIxcUtHOGVZUGJLSFNYelRvS0FoWXFLSFFJM0R4SDJTWlJmU2hoTW4vQ3BiWXJYSnVlNlVmYkhGQVhjS09aMUZpcFMwVEs4UDZNUWlYZHo4bVp5RjJCcU5NQm1SdmNOUmFVR3NwNkozUTlRYXhJc1pnYW1WTTN1SUtYcHpEakh6a0ZNbHgxNUlXTG84Y2RPVmN5ZFhqdGpiS01xcjlHL1ZKdzhtZ2RQRmg3YkYraEtoajVlMjZWR0d6aDdldXNtZEhjZW50U3pIdzMxbVJlT0lCekJ1NVhxVUp1NHNhMlVvOGVjQkdvZTYrckJOK29LaDVqVWI0dUxxT3VUREVPcjkzTFAyRGZUVmpJRStYcTUyT2FjeDIrR0tNUHZZSTZaNVRtN3lKSEkzSE5XWG14Z0ZFaHI1UHZySlBYUitQNXFONWVtVGlxU3FjODk5VkIrNS9CbWhaZEp0UFhIdUtKcTJORFh0M1RhUFZ5SGMxZWxqUERTbXJyb0w0RExwNFhVTW53akNZNFp0L1V0WC9aQnJxUVBScnFnNGs3VEozNGFCVDk4K09qbFBza3hFalhjZlFpMDdYS3h6Q0RLZlBMMVN2VXlEYnMvVWY3SzFnY2hvUElyTzhBR0xnL0MrbzIxV3JKQmVyaklwWXNkYzU1Um84UXVJczBGMG9kZWQ1bzM0N1hoaDQ1NU8wVEZlMU9lMGZtTWNQSXh4eG5RZWQxeXRGOG80cE1nc28wL1p5N1JTZFFaU0x6bit5bjVOcjVXT1BidUcrREZlQkpuTDJrVnc1OTVFTy9oMDVZUnpIVWRodHFjMHA3eGx4cDdiTjl3eklWNlNQVWx4dXFsUC8zdEkvMWhkN2lSVkFKVFJ3ZHF5c1dQRlkwcFRVV2JaMzJJN3dBaDRqM2Z0UHY3TkNjc0lDWHNzZkdJdG5mSEtPNXBnN1IrUzZmVlpWak16V1lMNm5MSm9xY3oxR1VUUldrUXNlNEhuaDhsdURKWitTOHRmZnVsc1FrNlZvVDNMVTRiODdIcTFSSmcvRW1hVzhQSEJOUWFGT2VubTl2cHdHdmRReFg2ZzhjWHZQclYybitIZ3R1d2JGbnFweVR0UGYrSm1YUis3cGk4am1oRnNIVUdaTDZVZklla2w5c0hITkFja0ZhdnloVkJhZjdWNGFuc1BxL29kLzVQTlhUVE43TTVpUEowOXdlV21FOWlKMU95bEhCRkVOenNnMlNiNVZpM3NNN2RSaDllcmFUdUllcldsRU9oc1hjUld6akpjMVptSk9zWmFxWFdybjhldlFrQjd3TXBxeXVDMTVBdVdPY2kwM2l5aEh3VENjQmVwMUphRUZkR0xLdkRXVlZSZDNscWQ4RjdGZkpHR2ZYanpXN1d4OWtMeVp4NmpuRitwQnpjd3djRUlmMmd2YjFNQUQvSG53RU54NHRFUnFNK2oxdjcrbWdRcmZ5alBFdjI1eHdKM3dTMTlNOUh2anFvS1B3K1Z4d1M1K2prY0hPeW1RZitKbkZ6TzUyUS9sd0hBYmZXN2RZMnJmVjkzOFZZbW4xbEtkU1g3VnZlc0ZLY1BJRXRUb1luelMzbVkraVZQK2dyN0c5aytXU1pYd0NOMUpWYkdqZlNEeXhpR3Zsay9KbzN2K0gxeEhJWFBFbHI5ZUdQZ2R3WFhyaS9QTFBIcGxYalVIQTFDaDkzQnVWMThvN2JUSXZyNTVScnRwYWxKK3crL2tYekQrNTJmNFJqYzU5VGZyMTF1RjhGOVY3VzIxSzVsWUZGZDc3ZWZYRFU1b2tua2g3Z2xTZFVsUW5GWHZKOVhsVGQzMGNqL0dqYTJFUmxPSnp2THBpbklnM2YzYnY3c3RZTVlyRGhMODdDbXFTTlluazhjL0pZdnc2UmVPNUtSMDFBN1VHVXhaYlRwQTNOK1d4TnBFSEd0S3ltUGQ4M1k3TW5FbjJUOXpic09zTnRLa1UvSml2THNuMUYvSjRNSmVhUDFHM05ad3VYamczRm5Sa3ZBNTNHR3NHSHZTUzViUE5WZGpadnNSY2lmNXZxVkdWcXdUZXo1MEZWV1JNMWtPeWw4TjhnRG93VlpWUGFsTWtIOWNHK2lScXg2TjRWTWFmNDNqeHUzMWYrTTZBekprSGNmbXpuZHR1NG8zSjVaK2lJamk4elNYeTZ3V1pmZUlML1BYWVVZSUxDbEhrR0haMVpjSWkzb3cyL3VXWVVPL2MyOXROcW5PaHkzdTdNV0E1VW9vTFp2akV3NDNEWDRiWG1hcUVBejc3ek9ZTDlIYXgwZ3lHSzFYdGEyZzJTM3J3aktmRCtudFlMM0ZIRkh2RFBmSTkxd080KzI4UmNDRDYyaURBUmtzUm5FRUNySk00endaOFArdHhDNytQNGhVY2NtYW5taGtpcitERjYxQjhrcWUzenAvSFBKYy80MC9VVTIvalhsNVRPUEUrSzhkVEpid0d3R1RaREI4UnhFei83UzBmejliZTlnM2ZkeU0vd2JXeDc5ajNlOWZ2L1k2MnM4elJMb2xGV0cxc0dNSzV2QjljcXQ5enF2Tkc4cEtBMS9TUytnVFVTc0pXb2pIa0tNRmpqaFdQelR1dTcraGEvSmJHNk14VlliUDgyYnNzYzM1WDVqN2VadmN4NWsxc3lIVWxXTjZhdXJ4UXpCdkR4TjJQL3lYaG4xeXEvd2F1VFB3MmE0ZURWVHZ6dDFUQmZQTmc3OHZXMndXT2pwalBQeGpydEdiMDBDbUh4YUtES0RNUGhIcnJaamxZV1RkalBUNjd2VUQxZWxOUTRxOHd4a2RhbzZaMVZVRXZKT2F2c2ZsV1p4NmZiWDFCNTNBeVAxb2JlOWIyZjh6YTI0RkNyenVJWEpncm1XZGdUTTl1YjFKbGJwUHZ5R0N1RStWVGN5UytmaXJGbytmT2FYTFBkRDd6TlFoajFlbTIraDEzSzN6SGRoQ3AzMzkyVlBFNUNiWDQ4amtqS09RRHo1ek5tUlhGZUV5NEcvOU56UlAyb0FSaitoNmw2dEE1WitFZWI2Zm52dDZsbks2VWwxVDkyVzZUTlVpZnJ3NS9PMk45T3IvN2U4Y0srM2ZycDkzNmtYUHVZK1c2V2RDeFMzN0g3VHhJVkZJZjZicHhudGREVGt4clJjY05iYVlLT3RubWdPdXBQS2h6UDhRR01NMG84bnVCRTVQMGRsM2xPOC9CZnFYYVV0a2FIT3hQb1AvUkRMeExUcjA4MFZYUzRyNCtsdDN0SU1EYnlkSUtVY2pPWlJKRGhJNDVpTGtUQ1E3SGU2eC9VdWVMbmNuMmt6U2tHUGR0YytmTzlaQS9CREZKeHZsRXlMOW8zRTNya2dmR0NZYTg1Y09jN2pnL0RmUzIwdDdtR21JRDBHMUVsK0ZLL2NIeFRFWDFkSEI4TThabk40UWV6TW8yYk80aUZnQ2ZMMHo1SVRiVHNLSDhjaTEyT21TdE5pRUdJTi90UktxUHQ1dXY2djJzTFZQMXJUQTRPR1pKUCtBeDU4TjNkVzNsR05lOVIrTXQwZDNtUXVkOUswcjRHdXk4VC9hVVNSVU9WRWJkSG5KY09zK0R3Qk0wdWtwd24zdUczWDU3bmdOSWd0R08zRkFyY0xpRHM2UG11Tkx6Um5DSmFqajZkNmpEM0hQa0NuOTNZUTgwUFJ0WVBGWGlNczNPeTVMNmJWbFB0RFplanZPb2FvNWh5citDK08wR2QzampCZ3Q2aHpoRWdkMGIwVHhiVC9Wd1MzbEo0VFJ3VjArWWZ3OXFjZXgrWjdaaEIyNklxTTZ0UWZWa2JNWXh4Mmt1QXYyQkd4N3d0bHhySWxOek92VzczUWZ1MG5BV3NUcFVRUGJJdm0xY2o0dVF6TkVLbkpLcWZjZGtMS2llZFNWSGxWb09LYW1XOFY5eTdSN2EyeFdjWitxN0wxVjFQWUdZRy9Sb1MrNzF5TWFoMnA1WTVJSmJlMDlzUmE3dSsyVzErMDlvaC94d3Qrck9NaEpPVkxyZUU5MWs1THZoZFU4MUFnQUh5K29YdnUrRmkrV0h3Ym5SZzRDN09aQWNDamY2Qjk1M29semJRY0N3cWhmR2FUeVFhMkI2dG9OclcxSTNLVG5uUEhQOGUvLzR2WC84M2orcTdoKzlRV0RYMUtaY2hDZ1U2dDZTb3dlUjNaRXZsam1RUG1ZaVA5aWorVkJqZXNZelVWdjdVZ1dYQW5PYTNCK0owVjFsQVRWSjVxcVdhaDRrdWNjRnVLa3pLWGlmZGxydms0V3NQY2tGS1VyWGU0blQ1UmNjTXV2TTdVZE9WbmFJSXB0eUYwa01lbkVqeGsvcUNYOERmZnFrQnBGeUdGS3NXMWsvS3hSNDRXbit4K0kvaW1sN2dUMjRHaCs4YkI2cmttVWNBN3dCSitCbm4yOEw0ZHBMckFleDl5anZOVWtNcThYOTduRXczMHpPODQwMm5zNHVEM1VJZUU1Rjkzd1V3M1hEVmlPcDU4SzFiSXIzMUxXanExK0R2cTZGSG5BVHVrdW5VRU9abjIvcTFnMjFEZThWODF5WDYxaWtHalhjaGJrWk9PWjBSLzVXRnJ0ejdGSXhsaWlRYkVOKzZud3VjMDI2ZWQ4VHRKVXJ6TDh5NThQNytLRERhOTZwTG95M2M0QnJLdWdlUS8yYjZTTWJTVCtSckNmbXlmSlNySytzb0EweTJ4bk5kTHpkTE8xUTIrTWVpcjZ1WGZGMXJDTG5yOUhZVHNCWEpuckRMOC9Cbi9WUU1ESHJhdGxPWlh1aGlYMWJYcGRMOVNHTkNkY1U0LzI0TStVeWpBTzNNUTQ5NDFMTk5aUFdsWmQyMkRwZ3ZkWEkxeVA3ZEMrNCtsaUZRZVJDN0VwZGtHSCtMYlM2T0NrZHhrcmo3dXdEM3dxdjVCbUlqcWNzSnhoTC9WUXorTVN3ejZYblB0bUxRRithNUF4SjM2aHNUL29yM2ZPdnZ0dVl6ajN3UUJqSDloWWQ2cys1aDllZ1l5YjBCd1JYVjNHdVZYTGU3SGRVOFBSeXlSd3VydDhKMm5mZ1AzR0V1VDU1VXF4a2FqTDVEVFhuMVl4L1R1VGxXekFXekxjbHhlRmwvTWxBUzgxb1N1NFdIY0YvVE9GclQwN3VwUnpiMFJmZGVKUGVwYWRvTVhYWWhkN2Z2NVZibzBXZWt4NmM3TGo2K1VYeUZNcXZ5dUFQY21yOUhLdEc4ZWhPbVk1ZGIwemZaN3dzYmRNTzNPM21TVnBMNWZuanZ3djJLYzhCc25LZVdDbXV1ZWt6Vko4ZnJ6ZjlqVXc4bWVSOHFmdmpiYzhUWWtzM3VoUm9kTDBzR2M3Z2dNdHF3YVZ4YUYzT2QrYjNOUmZNbXlkMUJnYlgrUUNIMUIrTjR4b3NZN3JISWZDcHdCVVR0QWFUL0pldmtZeDNJamtmSk5hTFdPSEdkTmZYdGExbEJIRG1rUmlBYVptdUthZXIyQW5iRXVwQ0JmeXdTK1ZjVkIvSU9Kd2ViR1A2NnVoYTVHa0YzbTFsK3FWYmRMTDFhMkIzS1o4ZEpkeE1rYWVkdkpicEwxcm0xTWQ2cTBLTlI5M2piWmtqZlMyTXRLaDVWdjgzSzYyVDIwQkg4SXRMejdLVFo4Z3JqdnNWdlRTU0dxR2U2SzIrVlhBOUorc0wxdFBkK2x0ZGxyWk85cEN4aEVGL29BOTFFWXM2K0xQelo3ejM5TVdwSXVhUmFlU09vb3BqWEtpREsramhucnplNEl6MWErQ3VhOWRpWDdIU2xGeUlxNEhYejhlNWdSdURYMWh2K1hZbnEzZkovRHE0RmtQWmI3L1VxZDBBUHNNbzB5MzRaSzJSN0l0S2NQcEw2cGprYkN6VjdQeml0Um5QdFh3TTZ6dnBWemd2aFhNekQ5TjMwNzh0MEw2ODlWMWlOZnJuMVd5NVBzV2pQWFA5eEg0N3pXa1dicWlkWENWSWZVcm50ZGZoaU1Ub3FEZnc4WFpNL1lRRHpuRk5jaHV5bGhUYmFJTHVCdVYwQ2VkbWVUK0U1Z0g2ZUdjWnpXMVpIUDZwL0tabXZVckFmejN4bVZUcGc5UTZ4ekxqWHJiK0huQ2hNL0VPNENFYjNzazJKZ2VPTDJUL1hvR1hKdFVYMitOd0duaFU2L0FFTll3bjFnbmRFUGwyaVpacVZSMXk4WnF1VXFLSFVmOCthUjl1OGZSbm1zUjY4eHA3YStWN3I5YlhPbWIwYlMrN1QvZTBoclBzSE0wZko0ay8rN0xhY0dGT1hFbFBFdlNIcC90aVBseDVEL21ocGkrLzdncGlUTkJSQnowYTBJVy94cXczQUxoNnl4eGZ3UGMzclh1c1BYTVEyVWF6V0dkUDhCUUZMYXBJVlJmZERmRHdtZDVVL25xbzBSZkd1aFo3MmpTeWpHYk12TVFYcGJ5ZFQvVnBDczRyZ1o4Tjk5Tkp1RDYzTmZXbEo1NVJJZUROSTZ4SXdMK2dOWjZwekRnT2lZNy9zRHp1VzFCdjZjUVhlZ1dlS1RyaW5pb2tsd3JjOE5xa2RaWHNIR0Q1M1dhNGFvUHVEWXZyRTM2Q296VFBudkp5NEx4dnp4eUQxeWJOUitrNUs5WVBKMGdkY0g4YzRieWszR2ZtNFFwMTN6Sjh3Q2ZxcVhVMVlCTWMrMTh5WHhLOE9lZDk3enhESnJsNVpCdmFobzVCZWcvZ2RjdzFWRU1YOG5QTENBNXVwUHBXbUhyWVp1YlE2cVUwL2tWMC9ZR1BOK2RkMjRaODhZRDdRUGZpc2psMlU3dUtSMnRYZVc4L01aWlJCcFRUYkV4N3R0R0UvS2hVSCtyVHp5VUh5NzNLZW12VHRkTStDVjdPWkoySTc3L0ZJcWZybk5ac0E2K2pyaWlXVlpWZHZYV3FzSloxNER5bEh2Z0gwR2pvTkk5a2Y2YitEMlE5cFdQRXRGSVozbnQ2K0ppMXI2UFZaV2x0a2NSL0E4ZVZEMFB4WEJuakQwMDY1WTA5MWZqY0hCNzlQaHFISVhvdTBQaTJ2RjVBZWE5a2ZPbVprbkxRa2pPRjdZRmluVDNWUTY2eFh6aEdVeXJXZEliMXVjY2gxeFp1Vjh5ZnlqV0RhWHlreForcFZaWHFRUXF4SXF2bitRNWc0N3JnazJFM0JqNDJaREkvMTMwOVlIcUxObURqYUYxOTdJdCs4K20xT08rTSttZHovQWpvZ3JJelRUejNLc3pqaVJ1Mk5wNHhwajcwaWtXeGVVb1FPc1lvOHgxMGJCRm9YREZkK3oxb2pwcyt6QlBvZ3pMOVNZYmxQNUo0bXV3cGJzVDZKblNQb3hxUG5VczVueC9xcHQ3T1pwZ0VlcGJSSGcvSHZKTjdkSlZnWTV2ZzErRDNkVSsyVExMM1RnTnlUK1NjcTNZMkw5ajlMNWF1NHA4OU9CZXA3dUZFMFk2MmNYMEZQQjNQejZMS2V6cjd2WFJ2Qnd3OVhCY2QzZDYwV1hOUHY0NWUrMlU5cXFOak5FVTkzeko4WDBaM1p6S1RIV3NtZnpObmZ2SnY2RnRFbDIvbWJKOTlUUzd6cjY2TDdXZXhWWDI4WmVJUG4zS3F4ZmpwUW1NM3NsOXBvQ3Q2NkhlWkIwOUhSVGc4bmtpK1d2WXNiS01wNDlMNmw3VHNCL0FkcTlJNlUyZWdXOFkxdG1mOTBtc2lycEg2ZkN4TjNiR0cySTJlS1prWWRZOVg2cXRseUFIdWpoTU1IdlR3d3RaNUdLSVh5NUF2V0YrY0xLVjFIRXBqSHh2b01GRXFZRkJ2dFZMallvM3EyNzdjbTViMVlzL3J5NzFwbDFPMmg1ZXJTYngvVzMzZi80aVdPMFBxSG8zRTIxM0d3NFg0Lys4bmM3YmIvNUNQNmhEdDA4L1BuclZtcXZTSUlYYys1TlRlM3Fyb3Q1VGwydVJzS253UGkydUszZ056TVo5M1ZrMXJ1QktPOVY3WEJ2QjhIZmxvbWUwamFIM0UrZjMyb3Z1ODQ1OGIxNzNibUJ5VGVvT2hYWEw5L3ViVmU2dFVvekhnc1d2RDBZTUQ5ZUxONkE2c2NVT0YzaXYzSTJOYVRZQWhMTkFkcEhFa2ZBZGd4ME9TM3hUNEkxYmx2UG1jcjF3VDc1SHduRVU5V2N1NHl2WU0rcWl4cTZQMUxTZWE0NFBJM0hOSkxGQ1dCN0V6dysxdDZ2aGk1R29zMW8xSEUwM2htdmhxUVllUWE5elEvRjY1bmoxaitrN3lWQzlFazJta3Z1SWVpZ0UvMnZOMnVERk8vQ1FxOUxjVXBtMStzV1VTTDhxWEorR2xTekQzOTc5M3RwamM4aWlZRGtQcUE1cjJTYm1IYllKRmZpTjUxSlB1dlZwZDRwRm5SRnBMaU5NZU5vclpmT2JlcGJKYm9nZFR2VmFyN2o2aGJUaHg5RVRYOE5YUjBScDZpOUdGYXFqMzFEME8zVU8vQyt1Ty9sc2JOeHpRMHFLZVJHV2U5Tk5RMjJPOUJLOVhRMC9LSWZsbmJVL0JJT2xaWlBqM1pPOVRGa3NyUkZ2TGVQa2Z3Mkp5dnJpZ01WdFgwNXp5S0ZDcWNTdk11OGcyN1QzRFZDUytCQ1Nud2lGYUYrbnkzT3BzSlZ4dEhmazIwNXJNMGJ0NTBweWUrbTdvQlY3Ti9RUHBXbVFyU0xyVlEwdTBlR2hkTmJLTmNlQ1lkdFlMb3hpTFhBc0hVS2hWL2Jkd2xPdmtOSlYwbSt0eWx2bDFVdzJOOXU3cDNDdDcvWWt4MWdhQkxlS09QdUhUVVltakJoNkVmb0IxS2UwRHp0U2t4aVBxbnZCMU5xUytUc1Bab3RrZFNrMTF2aWpENXRUSFNsVEtDei9KMnlqcHVWWER2UEtZSjE4emJKOFg3dzFuNmdYT3RYeGRNbnFPRlB5ZFBtTTBTL2JPL1B1UUxIT3d0YzNKRnpDWXNKNUh1REdPWjR0SkRkOWpUYklXMTdQYkdBK21IUkZEUjJ0Y1NhMHZhdnFBSCs5TlFjdDRycmRpMkZQQXk5L2JPVVVhNVl5SFpIZFNqeUpXNzl6akxRcHkvV09xekVkeEg2dWVHM1hGdlR6bEdlUnFrMER1UVBWclFMUGd5N29lZFhDUUQvcStqN0NQb0Eza0dOYWozN0tuUHErM2U4aVRPRE9wam5WZDNreWlwMzN2TTUzcXR1ZjY1cFhoYjJpY3RpZTVyMlVtdFcvbzEzM3dQRmU0QjdRSXVzSjVqMGdPUWVhL1kwN2pmamZCVWhaalB5cjZXeWU0QVAzcWUzb0ZybkxOdmRscTBQYy8rN3EyMFZ4akJYcWFUNysyWTR6bHhSWWRLdkhIYTE5YkJxMnc4bjdpM1Y0eHdFYmlBNVdzc1ZUanJnbmNKemNNTmpibDZQRjRpK3lqVlRDUUZPZFpJUWFyeDFXdjRDMzNtVmlwaW1ieHAySXcxWGNCZnpTdGdKSCtHaS82TS9QbllVNm9heEVaWTA5SDBZMjJFdmQ1MjlqR0MvQTJvVS9YR0lsNUE4eWJNZzFxVnRjR25YWGFFN3FlUFFWRnc0N2dyNlhML29mV3luQnEzS2o2ZkNxT3RSN1VkejRWS3dQMmIyOXpiTFVlckQwYXc2NDhJemlROFFFL09ocURRRzN1WTBiN2dWZ1BWbGIwOVBXUi9wN045V3dwMnVGVGVaYnd1OHA4WU5telQ3OTNkYW15UHdqUGVSb01GMU50K1BTMU4yNlNPQmt2Z202RmRmMUFEeStJUFIwZG9lYVdjRnRBbjRSNm4vSHJrM2liYXJXSGpnRnp1T0hvd2RwcFYxa0RYVkVYOFVMK1RYWHpSOC9OYXlycmNGVEJkVXRjbS8wcC9vaHBuSVZRZm94Zm00dDZkaHRUdFc1OWhNVC9YcGR6bmozQWtsRk5jZnZzTVYrUlZMOUxsYTN3eW5pa21UcEt5Vm5UUEpQN3c2RVhVSDBEMEZQNEg2dXhsZGRpSG93VDhCSEJxNTVwSTNnN0hLbG5UNkU0aityZXFlamtHVktwbDBLVjJzdHd4dnpFU3ZUa2hMckNjOGFQblRPb2JKK3BYc3V0amtkL1VMZk9jZ2pJbVFTeHpTYnhXNk8rK3BHb0RmTTgvUmZyVzIwOWxyKzAxa1N2ZTY4TFJYV2diYkgrMWtuOEFSN29tRHducDN5Q2J5di8yeXIxV0VNdmpzazEwKzB6N2lIdWlieTBLdGN0cTllb2ErYUNCOHNjeDgrUDE5R0xxMnNuVzlkV1dQOVUvcU45OUZRZmgxUFFaVWowYTN1MEQwTEdsZGNoM1hUczErQ0xlcWx5cm11Z1krRkdxb0tWcTh3NDR1ZSs3a1c0NFZZLzIvWEJHU3ZYd0NyMUp3UHYzcytNdzl3eDkySnNGOFAvc3pxVlI4dTRIcWplQXB0ZnMxUy93SDF5REZ1VnF6Wms5L3IxdW1zNjNzL3B6WHl5L3BYV3pZUjRNMzFONUlwbnZBeDZBeCt2S0phK3pGdnBjYzNvNVcvU0NVcTF6YXZXY2VlY1A4WnJmWHJyWk0va2cyTTBnMkdIWTlWbEVhc2VlNFo4dE14QnM4eHJvZWc1MXNWNlY4VkZWUE9WZk9pdCtSeVBTYkovTmJ5ekcwNW5RdS96bGh0Q01TWGJ4eDZmNGp6TWNKTlhWTU1IdUJyNk5iQTdBcWVmNCtUeWE4Y1R3WThVTkV1QWp3RmF6THhYTzVaeEx4ZUhjOFBCdHNwNFRZWGNhOWIvcmp6bUM5WXZkeHZvaUEwdEl2dVNHOTFqbGJuMmdhQnplZXAzQTVwdk1FeHNmazZUYUI1d2I1TEliVXpJZnJuR1NuUHRHTmZnSzNNK3lVT3I5eHRtWE1NKzBZNi8xVVVYL0N6WXZCRi9PM0FROG44djFVSUdiRFhnOHY4ZXZhN3FPZWI0akUyVmFzaDF5L1NoL2tyZHBlZjRkd28xRE1qaGN2c1RDWllPUEJIaWtqT25RWFhCQXFuZm0vcU93dUtnSHRmRkF1K2MzNzJIMzcySDM3MkgzNzJIMzcySDM3MkgzNzJIMzcySHY2LzNZRFEzOWYyUE14cWVKN3NqWUVjVDNkYUxxSk9ZZUQzMTlWWllwVjRwNkZzeXJpbmRyOXdRdkx5ZkdDK1ZhUGNXNGx3UzdkWWtmK1RZRXRDR2hEcHI4aDZHTzZMWVVuS3R5aGpCeE4vOTZmdlZ3UzNsdjM0Q1A2Z0hSOXU0N25HbGVseE5QbkRWR3NJbjFsNFY3ZFRoRE1hczJJc0g5QllRMUdpZVU1c2JnRDU3V1Qzd1VXK0JmVTdZUXpPK1RwQ0REYWtlVDRCNzR5RFI2UWVQM01wcmxkYlMyQnEzUVJkUFBqcm1oR3JLMGZ5S2E2WGU1ZnZBbmRmcGF5WGZKMWZpYXRiZ0RKQzl2NVREOFV3LzR1clhJdkZlWEtxdmNMOC9HL3h6dzQ0NjU3K1BjYkxGZkRmdG84eTQvaWJsR2d4THprNnFVNjFGL2JRMjVidmhlT2VZZGlEV1A4cnkybithRHE1bmpnTzdPNmp1RGF5aDJEYW1uWStaZW5ETUpEOWJXc1owZzZFUERHT2VZR01UUHpaOVFHSzRYOXpuQnA1VmUxY2hWaVA1U2VzMFZKcG5EN2o0cmFpdmU3Nm5vNFpsYmtqZWY4eGJGNDQ1RFhCUkRseHhYcGJwN3hlTmM5SGY2bm4zWm4wMVBVRmJXUEFLOVB2ZDZmc2lVZytXTVFnd2pWRklySHpFamJIVWY1MWNRUGZHSFBoV0EvSkRIa3ZISHZSZTczVi9tVGFHMzlldkFYRG1iOGFhZTdseUgxRkJDd1R5NWlFNTUvVHh6alpIdTRIY3hKeG5QelFTL3ZCL2pUcVgrTDBuWi9XQ08rNmVqcFhLYXZLVGIvMGVjTXpmT0c4ZU53YlVNelg3dW14dFU4OUpNUlpLUERaWDZuLzluT3ordnovK3ozLzg3eisyVHZqeHgzLy80Zjd5RHY4NmZQdzZyOXlQOUIvL0dUc2YyK092VS9pZnE5My8ydThPeCtXdmo0UHp5L1ZYNTQvRGYwWk9HUHp4SDM5NHp0SDU0Ny8vR002a1l5ZlVMZzVLTzBGOVhiczRCblRjVDFCMTM0NU9UdXpIb01UZHNLNmRrRG9IOWJ2TUJRYWxkejdWRVNpVzB3cjZQaDFaeUs2eUt0L0pyOHdxNlI1dEJaMkdJVEIvSVRzazJSWDlidUVlZTlabHVPN0h3M1g3TGFsMmlFN0RDcStnb25pNDVWVmM4dStzc25obkM4NTJzTnJzeHVEc21lMXZhZFgzd2Z0WFhBR1RyMURxQlBTK1VpZkpkMHRKOVpiOXZ1dmViVXlIK2U5REl5ZFJORmN2dUljaXk3aDhFeDJKazEzVEhQRVpzOGVoSjJOZGl4Ny9idkxkYW13cExWakpvckljTUM2U2JoMWZzY0FFWW9vMFRSOXJhZ1JSbXpsNHBWM2hkR1VQWitxZnJ0STZMY2h6Zk4wdGgzUU1UL2V1bGNsem1mT2ROZGxKY25heHZHdVRIZDNUUVgwdzQ2YkJsRTZYMDV5LzU1eGN4NzYrajdIU25GZ21xSFVJaWo0UFZmM3Z2bTlPSXlrZUtkMTlIMVRPSnptL0taUURUOWVnU2owTVV4ZEZVRDh6eDVKbHlHbGt5eFFrKzExdEs0d3J6eG9CWWNYbURSOXJaV1JvQjFmMy9SRjd2NnVReUZMMjA1MFpsSVZQRTZRTzBIbzh0eFEvd0VZM2MrS1VLMEU5bk8rMHc5TVliQmpEalVUemF4TFpmRkRHTEJzdmxaKzQ1bVJ4V2RwaGNPQ3F5ZFJ0bVo0NmJMY01oaXVxK2lJcUxOOTA4eHB1R0Vod0RYTnlnN0toN2owMHdrVVNwbXZvMXNIdDFPL3lFNzY1cFJFdWM3Wmpyc0dNS2J0UFhCMXU3MUU4WVFxN1BLcnY2b0dSSHpGVzdaS3E2cUtiWG9jNklBY24rNjRiM3lSUmZzeWVzYWdnS0twemNTV0NSTzJjVlNNZVJvVUxxdllWdVpFYU8zcEx4dnFFUG84UVJieTZhU3ZOL1FlNC80N1hqbzZPbGlreVRhOGtFaUxyQnpxYkROSEVsQUpveCtaaHA5dlFtaVJxaGE0OXlUQzJFTUZ1Y1JoOEUxV05Ia1pXWFpreWpZeG1pT1BkMHVsTkpiYzMramFNV2xzUy9TYm5tekkrWTBPV2NSaElIek9vcXBMOWFlVlJGZnl6clNQRk5pNW5Wd20yUTRQTmUyQWtvY2lldFh4WDN4elpXSnlZMnVRSkc1TjFpZ0o3VUUwb2llanlsS0tycXJYTnFKc2dSU1VrcWtpSk1vTTREMUlsUW0yZ0xlU0ppRjdqOHlaeFFuUkRSQ3R4NUh4OFdLR2wrejVWVFFjMXFqME9iWVpXSWxrbFZXdE1xbFBjV1lZclcrZ0JPRzY3RGJUQ0JxZ0NDRWdlVmNLUHYvT1Z1MEJiNFdMcG1YU1BmRnlSVVFjM1NqZ1A1L3Zjb0F3dUhOcm45NVc2ODNyVGl4dnZ6a1BGMjN1ZDVxLzMzdWprR04vUGx0STZZaE9kSEhQYWhIbTBKV2ZPUUtZT3o2Mk5iZG9CN3JSaXgzQ1A3RHdIeHdEUEhBUkRSYnM0TTVuTU40V3FqTFZPYnRRODJwMHg3UFZ1SkVPY2NZL29LcW4yNnVsWjgyQ3ZLYTQrOXRMWXFFejVnMmVWQytvWXVzUEtkVU1aend5aHJEY0QyNkNWREJ5SlZVWTZCOGkrYnhVNFNaVlhDdFUxVjgyb25CV21qREtoU3NxeUU0RjFoaHRvTXc4MUNYNWYxeFdVUEw3TW1penNoQmV6OVVRMU9sRERUTTdqaGF5TnhPc1ArUm1vdHc1Mkw5OGx4Vk9vVXFuSEhQcVljbXJTclNMbllsN1dXcldTYXltdEExU01uK0g0VnJIVFhSMmRnRTZXMGdLM25DZFZodlpXQTgwODQxcFMzYTcrZTZ0MHN1L25EVldQRVpTSTl2WXFSZHNPdzZSakdVQ1hPMEhLTThYSTBnNTFEUVI2cVROQmpXdlI3c3FUa0pEVk85QzNlVkoxMTkxYWFyci9JeDFuVnBXQjh4UGM3Y3orZ1RxWExhR2FpQTN0eFNSblc5Z2tjd1R5eHllNWdsYnNNRDhZbDk3ZzdBRUNvOC9jU3NjeXJiZ05aTWU0U283eDhxQ1NEUXFkQjhjWXJJZFBaRUpVN3lnWC9ZN0JpSGVPMDNPSlhYUEdPM2kwUThXN3p4d1JVREwvZkZBbW44bmQ1N0VFa3U1dlhiV2JwT3NzSXJwcHZBZ01pdmlEbk0yR2xGV1JXaVhkeXJlL29tUDh6RXAzVVlkNE9BTUdVbTVIckVvVi9LWW1Va054SXZNNTZtd2FReTdVUVl2eGNJcG9OK2ptdGZPaXF5MW1uWmZsMU5BS3V2WkNod0hXV3pkMUxtb01tdUFhU2VLSWpocmpLRk54WDF1d2QvaytWWVRJUmM4ZUxkTVhWRk1YMTlFWGtLU1BWQVpKSHVrWUxDZk9Qd3VPSWtxY2Q3MjVJcmdiajVZSURVYmNFZCthcVN2UEdQK3l6UWxYOXp2MWdlRVVuTUh4dXFmNm5wNC9wMjhyMWhhb2Q2SDRyZU45c09jRWxlakpUSGFnR28wT3gySFE4b2ZtWGgwaXBtYTVXcDZOU0RxWnNaeDlQZHI4T1l5L2J3YlJJeWNHTmNEaDlJS1Y0T1JWZDgzVmtzOElIWGNZajFTSmVqNktrdlhPSFhNM3RtSDdubkV0N2pCMnRhTmw3czk0UmE2UjV5U1hWU0lkejd0UkNjcTZoRFd3UERvTnRMTE53UWxpaEVnbStmUGV2cTFsUDlvSGhBNkkyUFhBTEpla1o1VXZlVDAxN210b051OVFWUmVxQ0Q2T2JMYi9XZUFtMFFKWGFlZ01iemVmbWkrczl2R3Y5OVgzc3lFMzJ6K2kwYm12U2IvZU9pMXNidHIvNmtlcTk3WVN1eG0zU21kVTRXaGVGTXZkejRudnczelZVTVptbTc1YjBNM21hb0RkVkxXTXVzM0NHU0creDlXMU5iZ3pnQW9PL1AyWGJRWnh2NnVaQzdtbFRxU3h0cERIUDJjU3NrMkpuRFZRZDFTUlBQNjVrTkRyWW9NV3BxUzlUaVEwWDhpdDRSUnREdkNlL1AzdFRNK3dwby8xYTVOOXoyeTY4QVp6NmVYQS9qK2ZvdkY4dG1pOW0vTDB4MHhDNyt4NzE5YXN1WGEzRStwd09sTlA0SnE1VW85WUVWVVNGNm1LVk03ZVZ0bjk4a1kxT3UxVytYZzRhK2FwNW00K3YxYlNQYjE2ZHpaRjJUL0t3KzhjcDFNbFRSWUhlU1N1Z2RxeWJlU2pVanl6ZmZySzd5cERJRHo0WGJ6Ykp5TGo5aCtoOEx1RVBIMUE0dld3ZGZBTStVdnNDSy9NWGF3QWlTREVZdGw2UXNydU92VzdtZGlLT1lBV0k1NWRSVHZhd1BEY2s3ZzdRVXg4K25jV280V09SYzZMUTRxb2tCeWo2ZWN3Zlk0a1R3WkgzTzVqdDZQaExKM251Zlhjbkp3bjZlaFdxUDBuN3Vvb2NiTjV3S3FGV2lQVVNnSFJscW1sWFpZSmkrNGgweTExNzdoL0ZoWFV0RklYL01yeDU0U2h0N0k1TE84SnRLK2oxM2FDOEhLanl4S0hxRUZkcE8yOXV4MUxuMFpPNUxyN3F6UFBZQzRjb0Q2Zkt0VFNub1gyaTZvMkQ1alNLTDIzNXppejFtRG1mRXBkb2E1alhSbnpzVElEa2pIS05Ca1U1aW5TRWhTcW9kNzlSSFg4U202WHRWREFGVlI0aTFDbUd2MjhtTmNDUzVEbTd0UUpySFFPZllLTnpCVzAvOGZuVVdXMWUraFpGeXJTVTdaaTBUVW9Da2hIbTRrNStUdWM1QTY0TVM0YzQwZDlCdjRaVWEzbDl2eW52V1QxQXIzTXhtRFBuV1Z3eWRsYTFEZXB6K2lyRkF1RmpqbUlQWTB6NHdhZ1REQXhhNmhlQWlOME91TjFTV0JFTHpSUjdUZXd6TUdCN0o5ZVIwMXlTZWkvTXpjNHErQjVXNG9HenRzcHF6TmZ2YnJXV3FqVTIzbUlJYW5PSkFjWHZyRU1hcCtOY2VnWlY1WGwwYUlMM1lIY0t5RHRHMmh0S1dUdnRXWDhBSk55LzN1RGsyTUMycmdDUTduY2JiVVNTeDErazZmT3E5Y1FxQXV0cEkxRVJnMjR4cExya0Rsb1hCUDFCNnA4QkM0SXNXMmdVNUl2VHNyclZNT1Zxb3JzWHp2VTlyZzNFcFE4VTN5TGJUUkpyTHV5RGZ0Y1VxZXFzbzZPbHRIYzJ5U1dyajR1NCtRenZLZXZrMmM1L3VVMjBKSFdWenlxaUtGb01aMkxiRC9wVFVFMXZXdy9BVHpPVFAxbUdZdVRzeDF6eDVnYjFzaG5lNTlGUGVmY2MrUElldEZ2cGRkaHpDUDdkYmYwZWdPWlAzOUJ6ZWJtZGJRU3NSbGZSRm02d2Vsdy9QajEvdzdLa21kWmc3OGFaYmtHRklmU2lzU0llZ2l6RkozSUU4WHNpVEswVE1vSk44ZUpud2E3Rm1EQVp3WHZtK3RCa2kyNStsVjJRKzJROTdzNTNwZnNmSjV4OWQzMWJ1bW0xMXlMMyswcTR6T3NqcTVRdllLS1Jab1JzK2Qxdk9lNGdqZEpORkdnUWlCVUhLVWxyTklBS3NqZitwMG05OWc2WmJUTlF0Q2p2MGN5R3EzTkEyVGh6YTZWL3gyM0VScS83dUxtOWZwSXpDUVRlWERQTE5Pb2Y5OGkxbnZ0aHNoUFBaYkljOUtPYnZzT3ZhcmFEMzZIaVBEazkrV3ROUitUN0dIZTVic1JSYjhKMlFsdXFBSGVhSk1ac3VMRkhUTHpzVTVhaXJUTUlsWUtVUisvRVltL0VZbS9FWW0vRVluL2p5QVM3VkNUY1cveXJkODd0aW9nRmdYL0FUUUhid0hCWjhZMngxQlp6dmpubG1xRlZxbVdhaVJUdTNqZDFDdWljaFdoeUl1NWUzOWR5bjJDTStLaDV3UHRUUHRuajJ2bndkblJUZnpLeVdkZFFTdUphdzdTYW5LTDdKVm5kNldlYk5NTDNCWFR6MG85MTZuSFdSSC9Ndlc0T0hEL0NoSVR1L3AxVHpVaG00ZVBHYzlXTklucTVJNHFvZ0w2OHVqeStXeVZlZUk4UmNkc1FxL0Y0OWw3SFV5ZHhmZVVlMDg5b0dZcFQxK2NjK0Fmbk9xTUxuR2pmMkJJcHJGdEJDU3VEV0FkZHk3MzMwTzlKOTRLdEF5NUp3WExwcHNCUlgyU3VKRnJMWDBkQVZvQkFWajVXVDYvdy9uM29vQ3FWQ1Y1cGZnNSswU2ljUkRnVUZ0aG5heHRpSWMybm5FbGNka3RRd2ZpRGNkb3lyaUJZbFo1NFpVVHNyY0x5THBnaThOV0JCeDJZUExRZVUvUkxxbCtMNTFQaTFPLzJ6cmgzcVpBLys4K0wrdjN4ckxiVTgvdWR2cVV1VmdOUVpXTHhnN2NCb2xQQkgvMzNpaCtYMzAvVHdMME9wUFFnbXIzWmw4YnlxcUt1c3RUdnd2NkdDVW90clR5eE9MOURabHZGam0zdGhzWVo4ZWNIUHE5OFZuTXAvdjZtTVRNc2FOckVDZDRoWG9VMVJGVjlUc3BuMFhOL1AwSUs5WlZsakg5YlFIV3JSTTJOSW5rS1c2MDNKcGIraHpCZDNqVFBScmNSM2pXL0psQlhzMTJ1NkY4T0E2RDc2M3M2NGY5MitwN0xxcUdJOUI1ekZsZjYrVnJpS3N5UFZZM1VsVnNhTit3OHJKY3hNVW95aHQwaWp5YTk5K2VoSXIrTEZydnppdjVmYVVlUGVncUR3STZWM3pKNjdXcEZ6Yk54WVQ1UmVNa3F6RUltSWFSajN2a0xPNlhlK1BQMUt0bmxDT3YvMHJFRmtkTWVEckxBY3NRMW14T3ZLL2E4VWlmMUVNeGsrZkM4Z1Y2THZobkwxSkR5K3pUczB6MGFUUllSLzFSdDZaZHB1bjNRcTdSZEtQMnp1NXNTQXdaMk1ZeDduZjh4aHZWRmp2QzJkVWJMZDkwYVYrczdYK0RGdnluNzM4ejllUVo4c28yKzFBL29lTndXWG9LQ2h5SUVmdExiTFJPbnU3SG9sWmNxY2JQNitoaWR5N0w5NTRMMXhpSDB1ZjN5K0J3SmJHV0VZTkgrNStHTW0xZ0pPV2dUTnNDVTNrcWwrbWsyem9LTFJNZHZOZmRjdFJweC8zT2J2bTJhdjlaRTRHZXhEMGNxV3cxQm1lOFVvT1BIc1RpdEk3RnpoYzdEQlI3cHBJNCtHRDNSb2UrSHBScFdDUFVyYlZQWGtmcjVUOThuNnc1UmlsenBIU2ZyUG9jU2R4Tm5oa1pCOXU0aHJkYUhjUFo3bC9EemczeU9Wb3UzK1REOFczOS9URE1uTi9TcnpmeklQMmNUYlp2K1ozQ1dFU24xanlYQzFDdldWOWVRTlBPRW05d3Y2OHhCRm9uN2I0eEZCMTlUMFAxcVM0eGFKM0EzOEVUUDZMbzFzbGkvRHBGNDdrcEhUVUR0UVpUeGdLY0lHOXV5bU50SWc4MHBHVVJzb3dwV0tZQm1zUlV1TGRoMXh0b1V5bjRNVjlka3VzdjVQRmdMalYvb201ck9GMjhzSmhzRElvSFhxY2d4MlN4Q3ZPM3FMTis4bEd3ckQ1am1WUHdVM2xmcVI4UXg5RTVzRE1pNlpUbWpmdXNwa3Y3NjJkQkJaK0FJOHdkSVovSWZWOEpNckc2eG4zV2g3OEdtdVhHdjM4UWtQMklzVkFCNFVWeVFFdHBYVDVtS3VpYVVaMDE2Sll6aGhidHZiaEtKVlJHb1U0OU5vS1RZOGd5bnUrV282OW8yZFB4NkQ2dVN4YU9CWHlHeEJDZ0dhMTN5VDF0M1NRdkpPL1ozTlRZZU4raEdYaFJSVDhUbWk5L0tTOU9OS0hDMWhucnlIK29jUzlvWFMzMDFzRXh4a1U2VzhrNVBOVVJvQmlmVVROajE5cGpwVG5CeW5Wdk5UWkx5MVF2V0FlRXZJaUNFV3FiUVp5b2RoZ1RGZ1BSNXdDOUdQMDcyWVBPekM4bE0rWjlqWjVmSkhhMWpPQTA3QUQ2QVR6U3ZaRHRTZm5uQTZ0Vnc5aWYrajMxWU1IOVVFMHhUMjlkM0lpemJTbWl5OUZScnY1WHNjKzNWRExPN1dOZkkzRyt0c2RmUUpEYnd2aTdZVXZpdXNJMW1PcnBIT29OenRDUG92MDhyZ3pnNCsxRytKNlh6UE9pTVVVeHdzdFRhSitQWFlPdnJVTy9Cem5PZ2VzVU1zYXpoRWtPWWx6alV1UktvWStONE1GVWd3MGwrRFpsME50V2pxZTlaelRqdm80T3JvTElYTS8zaDYvcUo1QTlNK295TmNYUEpuVnNLejJqSVJkajdBYmhQVlJ0cXV3NTBqRUQ1RllTdy9SN0tISm12Mk9Fdis3c1Q3eWRhL2piY00xN3FBbUhqdUhKYnBnOGkzUVB6Q0R5bUMrR09VcnF4UG0xcjNyMTQ2LzZmMk9sR1hza2p0Nk9mK0R3MnF3WjE3L2VmaDd3T3JUZjltNmIwd1p1REg3eDg1UDZhZDM0VkpUVU44aCt1QWpSaGpHSHdJL0UxbVhveTdIZUdQemJVbG9udDRHT2dNRmlmVHV4UndUakIyeXpTb3p2RlZaYUI5dlFUZ1ZlSWhldkpyTjlJcXRJNksrK0xqUnl0Z1pVZDFheGxyYWhyWjNPTFphbEZZSG5Ycm5XN0I1dng1SmxOTmYyN0dVNW9lY0tqVXNnTDBMY2YvMkVsV1pRcHc0MG1sdi9CblZMN1lnYjZPU0orcU92aTh0SWwyQU9qWmFmcnp1K2Fka2FEcDYzdnJOLy96S2lKbnRkL3EvUjdCTC9uRzBLYXp2Z1pXazA0L0s2MXdPMHVQaFp4aG9pK3lERlVVQis3QXNNd2ZsaWNSSHJpMlYxR3JwK2UyVE55SUNTdFR2cUdaTzlqZlpQZkVCaXcrc3ZaRTBlY1FONlg0d3RORDF6bGJpK1BvMXdvMTF5MXVYSDUvenZ0aUdYK2xqY25Hdks2UEpFUm8yaHZjd1ltNnFmNjA5VlRXZTJhQTFnUFlpOWpweXdMank5ZFhTTVVZSDZEZUFPVDREVXJiZGZENUk5QWxRQ0U1YXBqSTBCeVFmTzlncHdSMlMvOXQySSs0RWx1Skt5WnhyM1g3c0gyTE5lKzVDNzhyMkxZaWV1ZTB1aGNlMndvdmNTeVZWSGNiK3NiN2ZISmpxK3I5ck45MG5odnJiSFlYRDBET2xiLzdWYlpVOHI5QnpqdnNXZlVUa3B5dnRvbnBzb25RaGViOXhiZytKd2NJZ2FCZXY5Rzd5SDVGOE5CT3hiVDllMkRDY3htTWlMaktLTnJTK08wKzdpd0puMW1lL0tLQ0JkeW53MGttdE9JdWcvYkd6VTZrNW5UWVM2MXZHOWN6ZW5ZQjVPSXY3M0Mrelg3S3pQNGo5WW40UmpjOXhJWGVPR3VzOW5jRHplSThidGVqaUt5VXgyVEhRNG1sR3pmZFBqM0R4SGNVc09zTkdLUG1wN09wTTlHTlJFZUV4eHRBMFpldUpWNG9xUzgyQm1HMU15eHBtNDR2Ylp3UnJuYzVIaWJqa2pldTlHN1dpcWJHclYvdjhOZWs3TWJ6V2Q1K041TjVvYkc5b3I2bnI3cjlUdFJ6TlFMV0ZLSlQ0ZUJqTG1mZk1mOG5FOGxhZWVNLzllR0dOVXdCYmR6eVZhZDRlOTMwcTAzd1cxMlprWGN6V0NKTTlORkNvcStpNHdmQTg1VnlhSzcrUFFnL2lCekZNM1JCZXNhK3NVR3liT3BUcTRqVW1oSDRaTFdjMFIrYzBtWUtIMjNwdDJPUDZWT1cyL280cithUFhxRGtVNEpoYTNpZDVyd040MlVHUXJhQU8rbXJ6R1NqR2pxZUpDYjdwenpNRm1hS3ErdTUwMit6cmtpeVQyaUFhTjBkSnFnTExCRWM1dDdyTkFzWTdrVER4ekxMQ2phNUhYOGVKK3ovWnhEd1hrMmM1SzZ4eWlseGRnTVgzSWRiTzRndE5UdkVnZWF2VlRYTFc3dFlPaGlVNk8wang3eXN2UkRvTUE2OVA0ZmFWSzdoWUZCWFdrUkwrK1pnM3BnUkpHNHMvTTloVTFvR09jdStkV2lNRzBubE5yelhTVnA1eGp0WDBScXFzRWNjVVF0NEhJV2VhN1VWc2V2YXBqQnpBTzdldm9IN0R2SnV5NlJRVVA5UWUrM2x4WlphSmNmYmN4U3ZQM25zalJTTGd2VzFEQlNKU2k2SGZXeXV2WGk3amVYc242eU5yaE9BeVRtdUNmUW4xdy95T2FQS1ZXVUtyZWtuT09JZjQ1d1NQWlMxOTdpQ2V1Z1ExcEROZjkwMmplUGZXN3FRZFFYMitlUFZEOG1SeEFsV3FMVHBoeU9USjFiVWRCZ1FzK005TllWSktwRVIvRm8zOStmSlJ3K01RWWFUUjNUMk82VnZrWUhqS1lzbElQU0ZBdkRCMXorUlVzRHNOQlpOZjNSOXcrakJvRm1KeHF0ZVN6clJmNFR5ZFlzbFJ4OWhrOVF1QXQwaHd4dVc2LzQwUGZqdGVHM09oK3pyOEJuNHZXbHQ5Z0hsT012SnVvK3dkeFZsMk14cmRRdnpJSEo4dTQwTStSOGQ2T2xyWnhqVzNUMjlrbXVYYisyWE1iOTlsNks0Q2FaQ1BwbFZOSENQRE91Z1prSDRUWEY3Um43RkIvV2VtemZjUEVzN2FkcTBqcDIzcnI0dVgvUGUxOXRiL2czZjNJMTcyNlVwWG92UjU0WWNEV0c5UllmRXRKK2hGYjdvVnZHeFBoT3ljMEoyd1grNEtsKzF0d29uTnBIT1I2K2xYMXhjdlVZTm9sNncyNHZ0dkgzcEdwZXZwVE9BR2FxSHdRSEhEdnpoMkRuTGRVOGFNanJEVlJ1ZVNoaW52aXZlM0RQSS9Vd0E1dDRPbFpoZzBjVmxyUGVGbk9sZVloSHgvN21QL3FOdENGYzVJS1ZCaXE5b01TTllpYXNZdWFVVHVsYys5a01VKytXOCsxQWNRMldUWFVLdm5qRFUvaC80cCtaMS8wYWErWnMwK0ZtcGlUelp1WmtnN0owMVRaQ3E5N1Yxa0tIQldLb2NFaEl2bldwcXl2ZE8rVnFtNHdZSHdnN2dGZXNVdmRaUTRNN3lFQk5pWEpXYWJVUTE3WExtNHREb1lWUDZlK2xzV1UxZlhjejZqazBiZ3lIc1c3ODFBYW9JbDAxQkROaTI5ZWEwMG1hTm9mcmxUTnFxSkkvWmVxQmY4Yjh4RjZvNHdhTEdCdnQyanRLRWhpY3cxNDhZa2FLVjNMdXkva2d2UTV5c2NNZGhZVWc3T1kyVC9mT2kzZ3Zmd3dickMwczkzNVIxU0lwUzFYRTg1YjgwWno0K3F0UGQ0S0hxbDBmSkxjWmhHUFdOME9SZHcxS3NrbHkvZ0U1bWc1TVdUL0kyeWQrdHFvVmo2WnJ5Nzh6NmtqZkZadHVOd1h1RnlOdURRL0NlbjkvS0R6NzJQeStuMDlqRlR2TFZweXZzdlNuTzMySlhPTEtxclh6SnZuMUVWQ09FZGFEUXg0STNwK1d4Q3JwNzNrVC9DbWJ2czRXODZQcmpYSDFxUG5LUFpYVVcvK2JPL3V5MWd4aXNPa3orRVlmSkExaWJ4NVZxRTUrRGxiTUZ3UVYxdGVqR2RUTk0xaTNndDBPLzVwYXM3L2RqVXFQYWc5ZDhEZFVPanBKbnM1ekFmNFc4WVpha2h4SGJQcFpyUWN4YVA0ZlZKTjBmSnUzeGZYSU9RajkzRjUxWjU4dVhyaXczaERHdjF0SElJYjU5RUg1ME9laythZDhxYTRUM3lCdis0cXg3MnIyWUViQnVISGs5VGlIU1c0b0JCRmptRTNCWjJMbzJONEVYZTFTSERCREo5SXNjSnBIU2hUZzFOYUp3eE9sUm5GVGRiYmJaMEFWelpUMFdLejRUMTR6dE5oL2IzcnBpQUd2K2tOcTJUOER4anlCMXNHRHNSS25kbUdmUFlTTldSN2J4dlhUVi9YUW9ydnB6MXU0ZmN4dkFMSmExTE5ESkZYOE5HYlVIeFNiM3JHMGVjeHo2WFArQlAxMU51NEZ5dFRFdk51Y0lQeVNaaXlkOHhmRzRaNWVGY2V6N2EzZmNQMzNjam5jZTNaMWhmN2Z1LzZQWTAzV2h0NzF2Wi96TnJiZ1VLdk80amM1Yy9lWmVub1d2ekczc2RxZy92QlpWZFcreVhma2FrTEptdlVISW12bjByWEVvK05PcTR2M2d1OTV3M2NJOGZud1ZoMXVxMSt4OTBLMzdFZFJPcjNueDExWjVtakhYdHZXcS9yYkI3RW5ObFlVVkIwWDFNWFZzQ1lyaWpIWXJMMEZEOUllV2k4TjA2eEtGUkhEVzNlaGYwN3B4NURlNmdjTjVIV21Lby8yMjFTcjZMUEYrcEwvaG5yMC9uZDN6dFd5SjkvK3Z2YXJSODVld3RaeHdzNmRzbnZ1SjBIaGVydHZOYTlMRlphbnlyb1JIdk85R3k4UHg4ZThLcTVGZyt0cC9raUZzVlZ2dk45NlZlaTJTUGlFcmwrRDNpaU53UHY4bkFPSnYxdTZtRS9sdDN0QVBTdXJCQ0YxSzBSTks5NExSRHFIemdjNy9FalBIWUZiZ0xuOU5pdlR6a1hWTGVuSGh3RGJjaHZzWlJXWlBjZVlTcTRhd1RUOUZLYUo4NXZFVGlYTkVlbC9VZGUyd0Vld29jNTNZR2VEc3NOaEJ4ckRad3EwSTFDbCtGSy9jRXg4ZmxuQStCTFdSMEpjS2VKc2l5NTc0L1pMZGIxQXMvYW1wRTFwOFVPaVVHWnRoajVib2Z5YXI2TWpiZE0xYmZDNE9DWTVhNTJEemh4dnF0cks4ZTQ3ajNLMXhLZDZoS3NoUnVsejRIMU5tN2N3M1B5ZERJMzZSbEIxbmxnTTE0cm5lZEJRT2ZsdGJobXovWWlVUG1QbjZrY3o4OVRMWEpEclZtQWV5dm9tZVdOS3oxdllHOEhMSkhhY1BUdjRJTEk5b09xdUtFQWI5R3h2STVRM0MvaTcyUG5aVW5QTk9WdlBLZXV5ZnFSdmJwek0vbmMwaklIUVI1M0pZTWJDbEhBK2Y2Y3oxTEF6MDN6eXJEQUliYk8vTHZmQS9tK01yTU5FbGVqRXpqbmlDNTVVVVl6VTh5NTA1N09wYlR2TFBMTXdmVmxwcU1ENkpTeDlaWGxiWUdtWTk4MnJzZEZxaVZXc3JicXVHZVNzYUNheUtYdnExbHpFNTMyLzVKcjk5RGVmdDJWYWlEVXF6Mlh1dURjeHR5ZzExaHlyMGMyRHRYMnhGSlh6enA3WWl0eWRkOHZxNWwvQmlmb2J0V2RCWnhLT0c4RnZtNHJwQndhNUxzaHlhSDZTNWM2V0RQTlFkOG5PZG1IZ1NUYXh4a0VOeHpqUTZabXhibTNLeEkvQUcvNVFLNkI2ZGxPWFpSN0RFTlljczU1NXZqMy92RjcvL2k5ZjFUZFAzcUR3SzdySEJ5aThQOW43OTJhRkZYV2RlSC8wdGN6NWdRc2VyVXpZbDhVbHFDVzJpMlduRzUya0ZCRDFNUnl0S0xpanZYZnY4ZzNNeUh4d01HeTV4aHJmWDB4SW5wWWlwaGt2c2ZuZlI2aGJ5LzVCazY5am54d25ZSDBQdFdBUTlCMXpIMndDRS9YZVRxclprTGd1ckNueWYyUkdCM1VrT2ljQnk3TXRXYTVCMVhzbWtyNHU5bHBmNS9NWlAxQkNzVnBmdDZyNXFmT3VlZHJxbGsxM051WE9PRUI5bUlyOWRpY0ZyTDFRNUJ5RGhIaGIvWkVyRUZrOWJvZ3RoVGZHWmZVTlROZkU3TmN0cGovc2ZpUGNwUThnUTEra0xvMUtPcWpWVnVwVWl5L3c3L05oR3ZQWWFidVd0N3JrQmhXUC9XN3U4SGJhckovVytsamMzcmdkWU1DYm83blZOVG1XeWU0YnR4dVpYUGpjQzJZcDhMdmhyNExqQ1BPYXBWR2QrNFRPMS9wMzdSMUVPc3JqdlBtdVM2S0xmZ2R2SDVMY2w2S0kxS3g3NWdmNUc5VnNmczdVeVY4eEp4bGsvMWNkeGFTdmUvenZaaGErRXpHK1ZxL3hzSlU4WjR6ekNIbFp5YlBPRlA3bzgvQXNCSlFickludkM5S3poTlR4eS9CUXNiNjBsZXNsZVU4MC9tWDFrREtPRUZBZmVjQm5CZDVMNlJoanBoenJoWTRtMFVGMGlvVm5JYSsyT3RaSmVwWk56bFc1RFBGTEY2WEEyMEZyMmR0S2U4TjdhM1JlRmJkVTJ3eVY1YXE4RjlHeGhmOEFiT1NjWHVMakhhcmF1Nnd1YnBjZzdXNm9SeldFTnRrM0ZBd0UzQUFQQ2NZUzMydUEwQlZwZW9vNVlFdGFxSkNkbSt2c1g3TnBJa3EyYTA5ZC9VYWRNMkUvZ0FpOXc3clZ0aHJHWmQxaFQ4RGJhT0E3T0h5K2wwamxiSjdGQXpKYjJpNHI2YjhjeGVxWld4T1RPdy9penBOZ0NFUU5KQ0dDajk3Y25ZdlZlc0djYVVTYldEMllKb3B3VkVsTU9EbUgwaFZaL2VSM09jWmJ2SlQvT2M0OFF5Y2VLZjYvb3ZrS1pSYm44MXBsdGI2K1p3Wm0vRms1NzlrQmk2YkJRVzh4M28xcDMyNnovcXI2dnp4ZnhmZjRhZjVDNHQ5aHZyNzQrV3N2MUdJSjdPY2I1M3g3cHozUEpuaTllRzFqSnVZY1ZWc1VWVXR1RElPYllyREt2dytGZnFHaGpoM1NmYWpoMUdzUTkySDhnTU5zR3ViR3hSYnB5RE5OWmZ5L0plZmtZS0dIUEVQRXV0RkxGREwvT2diK3RxMU1mZzhFZ05RN25tWWxVMjhhenBEUlo3c3JDNzBHR1hsZ1l4aWMrdlo1Z3ZNNnVxNXJsMVRaZVBKMmtvODQ0aTk3dmlEMk5DS1didENmOUYxekFnWjdSbzFIbTJEMXFQS2VZQUcyR1NCNDJyVS9EY0x2RkxpYklQSU81MmRDWjR2RitjMEsrdFZIRXZqUWMvMjdQd3REamtXdkVkbnNGeUtKVHdFc2NYOHozZ1RHcFg4UGtLY2dKUHdaWlRXWE9OcURoUlFtbTBuWVcrd1I4YXhBbnQ2azBkTUNpQ3VKcmx6dHM3QUg0YU1ka1JuQ3ZSczNneXdHVG0vVjlWdlB6U3AzUUErd3dZOHlPTnJqU1c2WVkrNGRpMFY4TTljbTJGVXE5ZXdZYys0bnI4VS9DYlVzQ3Z1dVZ4MzVseUJtOVhvSDFlek5URG9PS0pyTm5QNXdINDd6V2xtUWF3bmdVTHJsVllsTnJWRWJiZzNpTkI2dk1rMUlXZGlia1BPa3VMWmFvUUFJOU5PQzM2enVoOUM4d0JqL09IYTZyb3FEcjhydjJuTTg1WGh2eDc0VE9yMFFScjVzY0s2TjFibDE0dnhEdkNFdE1MRXMyRm1DM0NBN04rTFFBRWVQY3IxRVpzWWF2TTJZR1h4UTVYNll5dnllcXU2YTFUTnljaXVHU2dWTTE3Tjc1UDI0V1lQZjZaWnJQZld3TGJXdnZkNmZhMGRqV2ZITXJLdHRPVDhWdmEwaHRQaUhyMjlUaEovOXErZjQzZkoxam9LMW9QbzZ1d3MrVzJ4dVNtZlE2dnVJVi9qUE0rdXU2RDZZQ1RtQjA0T3g0eDhtQnVDM3NBZXhiTzU2NHdQNUhjSWRZOWw2QXhTejFaTDZ4a0J5MXNFZlZodDFsM05aN24rNSszejBLQXZUSlhwemRTMTFST3RXNnN6djBybjRhNCtUWW0vS25EZDZhZVF6NkgzTG1ycTgxRDBVYkcxNHJQWEZPdWQ2UzlLS05VaUZMZUIvM1JZSGZmTmZNcVYvWUZhMXRhamVFYVJaNTNrVWppSWp5clRMQ3pzQVpiZnJZYUw1L21VcXVaem5qckFKaktlb1MxY2kvYlZjbDFYcGcwZzFnOG5samJJTWZDWnY2UWFhRkI3MUNTbysxYmhBKzZvcHphMFl6bU8vWmZzbHd4dnp2WGZQa0piSnJsNTZ0bjZpcTVCZmc4azd2SU12SVFaZ1RpQS9OeTE4VFpJdGNpTjJ6S3ZaUlQyME9LcE12NjE2UG5idWM0cTAxL3piUGtROWxhWkxSNDI0eXM5alphQjh2MzVnYkdNTXFEYVpyYlo0OXdQbFRQUGR6K1hHMWp1UlVHN21PVnl6d215eVhNQUhnOXlUc1QzbjJPUjgzTk9hN1k0N0dnTGltWFY1TUNvNEErbGU5SUFEYk9NSzNXMjdSczRQdE0rWDR0clJHZXZPZDdiM0w1UG40K2p4V0h1cmkySi80WmNsMTMwSzJQMHJrdkpyYldubkZ5cjdiWGZSK013aS9vRkd0OVcxd3VvMWcxWlgrcFRlamtmRy9jcEJjMWV6dCtaYzRyVnRoZWxYQjVOT0QwYWNYdUk4WkYrdXFkV1ZUbWpLY1NLT1FlZENyUDNRVyt3OTFxRENOa3kyWi9Mdm9GWFZNdk5BMndjcmF1UEl6NG54VEFYN0ZyZzh5bGZndEpPT0g0RU5HdVpUeFA5WG8xOVBBbmk5aXEweHpoWVUvNCt3T1lwT1BidFVlRTc2TnBhWE5ONzVkbmVoc1FlbmhQQlBoRzEyQm1XZjBmaWFXSlRncFQxVGFpTm85cFZuVU8xcmgvVVRjTVBqMkVTR0tjZDR3Smt1SDJsVFg3dnluTUdnS25vRzZIc09zVDJtcGpjRS9GejlYeHpwcFU4RDVSb0g0SmZwSHBjRTBYZmVmYnhoZkplY0MzMTJqYWQvVjVxMnlrdklmVDFkMEhQVkJ2YTlPUG9wVi9WbzlyNXRpcnk3MVhoK3dxY3RKT3A3THRUK2FzempiSi9ROThpUFh4MXBwdmlhM0xWdkd0VGJEK0xyWnJqTFlrZGxrSkg0S0FzeEU4SHhpUGVqdnU2bVlJZWRwZnNJK0NkdEZDOFMwaStXdlVzeXZtZjh2eWpqK0U3RnBWMXBzN0FvSG9wL2NwcldyYjZFOFh0Rm5vOGxxYnBXa1BzUm4xS0lVYmRuT25xVTUxUEVzZkU3ZjB3dHA1Y1d6NGdZNWE0U25zM2xNWVJzcTN0UkttQlFUMmYyejZWYzBxZTkrVmU5ZUxzOXEyKzNLdCtTSW85UFBtV3R2WG1kZkZ0OHlPZGY5aFNkMmRucytBeUdzN0UvLytXQUtlQ3ZOT0cxaWIvL1BSUlo2Wk9qeGh5NSsyTjJ0dHJIZDZVcWx5YitLYlM5N0M0cHV3OXNCZHZ6NTN4ZklIanBWL3Z4N0hlNU1qZnVjN3pEdlQ5VHJmNzdXWDNlY0VyWWg4M1FXdXl5K29OdG40Vmx3RWNkUFhudGw5UVMxTUYzYVdXYitBdDhKZ2E4b2JFRmxuZG9LVkI3NVhHb3h6alJ6R0V0L042RmtmQ2R3QjJuT3ZOZlpyL3Ewb0g3eGIvVjZhRGwvZHVGTmMreWt6RC94UVkxcExFekVYTlBJb1BJbnN2SUxGQVZSN0VmRWJRVzlYRlhaVnE1aldOUjEzbEtBY3RzekczeW9SL2JsR2NsNThveDMxb205OUpuaHJHMXNSTU5VSExMdnhBTGRCejI1V2Y3N3cyN052QTlYandaQkl2eW9jSDRhVXJNUGVYdjNjNm01elBVVEErU2VEcTJBVzl5VlVPY1laRmZpVjUxSVB1dlY1ZDRuSS9qNFZhd2ludllWc250cCtqdnVGRnZuMlVTN1VLRzlWcXRROFN1emE4ejRsdkVOOE1OYVlYMzdDVzBGdE1EL05aeTl3SFBXMkQ0bURMOUJucHYvVnh5d2R0RzhoZDlrRkZyR0xHK2dZWkZYaTkrcy9qNUpQOHN5Rm55a3pCV2MraU1IOVBiSjh5bTd1eHRYYnRwNzhNaThubnhXYzU3cjRwTHppZG83QUVMczk4MzZVWlA2akFYeXh3ZGV5cjRrM091NVBOYWh0VzVCVTRwZHNrOTZtbnY5bG9UNXRSRUllNEtjZVpaZWlwQi94dTJScGMxUWYwN0RIMkhhL0liMXVPUlc2RUF3QThXNDFlK3ErYlVXNlMwOUI0c0p4YnVQSE1jbTNPMjgvTVhubkxPOVpZSDJCUHhCMlJQRDZlN0FKRFQwUEF5V1RZa0hXUWFzdlFHVXRJZ1ZpWTkwMjJ0V2JVeVBub1JoZ1pVdDRIcExyNmRNOEp2Q2NadnhYdzAydkQ2VXp0RGlWVmU1dFZZWE9hWXlWcTVZVjN6bTFVOU56cVlWNTV6RE8veWFPOEtlRmdQb0JmbTl6OE8vVWpKWCtuejlqS3VaVnYzNGZrT29PMTUwdytnY0dFOHp4Q3JmRnBPcXV2SlFuOHJiUGpQbWlOQjJaSHhORFJHbGRXNjB0VnJyMEdHc3R2UnZzRU5zVXhQK2hNU2dtL0tKdEQ4anFpUmpEVU96ZG9EWG9kcjNmdlI5R08xYytOdWdWT2ZLZVNtd1J5QjhwZkE1d0ZuK2IxYUlLRHZOTDN2WVo5UEZGT1AvZmFiOW1BemIrd0lRK2FtUkgwdmhyT3pRaTgxZXdaa2J3WS9GT21pMXJVNmhTNWlxdndOelJPMjVEYzEzV3kyamYwNjk1NW5pdmNnelhEWGNIZld5U0hJUHNmdEJLNkdaYXlIUHZSR3dCdXNoUUhMZUlDakdNVUdqVm1sUnZhWnJkRjMvL282M3EydWtRSzlEUWZmbTNmSHN1enRiV3ROVC9lK05weXBWYk9UYjFDMEp3cm5yR01rNldqaXJwS1lyeEY3R2dkRENUVHRIdDZmZXlzT3MzemErQk1tOFZLakpQMTRkZnRhVkVBK0NPekJrYjZjM1BSOSt5ZnF6bWhvYWRralVQRFNzKzRsUlRQR2FTK2JhNDg0TWEySk9qVHRVWmkzZ0Q3NW4xUzQxNExXbFhIZmFoWXFhZ1hBM1Z2dlYyWXFRblMrdnVwam41Vm9iNXpWNndNMkwrTng3SFZCbDZHTklaZGhEYmVrdlVaTHJRQnc2cEFiZTU5U3Z1QnlNQUxOMzM0K2NoL3o2cU9mbWIxNzNyTDlDcnplVE9rakNPVVk2ZklzOCsvZDNHb1l4K0U1MnppNGN6VWh3OC9lMk9WeE1sb2hyczF6dlVWUGp4OENnMXJCelUzcDZCWmdZR3ZnVitmeE50VVd5MzJiZGpETGQvQUpSb2daOXpXT1MvaWdmd2JjQTdPNkxGNVRXMGVqanE0Ym9uaVc1MWFIUGZsUFl0Q25HVlp0MlA4eHJPbys2QmxhazNySXlUK0Q3dDg1amtFTEJuVm1mZjJJZlRqUmY0dXJ2OFE0Yk1hVDRXdlVmZmsvbEFjWXNwdkFId0tmMW1OcmJvV2MwMGZGYlNSVG9DeEJXNkU4QU9sd0kvT05CWUVEYkRTdXF1VmhMWlVxV0ZRcC9aU3BTK1U4UlBuZFlYSHJCL3pNMWFWbmFsZnk2MlBSNzlTdHk3T0VJQW1DWWx0VnNNT1d4L0RXbEZ1MzV3YjVuSDhMKzdYeG53c3Y3VFdSSzk3eVF2VjVwekhBb2R0eGlGL2hjZmtNVGxscG1QWXRFN1BQemZOL3JiSTlWeXB2aGpsREdXYWx3d0w0dGF1VzlhdlVUZk1CYXYxR3UrSzE2Mm53TkFUejlBWHlMZ3IvOUhmZTFxRVloTjRHVEwrMmg3dGc1QjE1WFhJSUYvN0pjbTFxK2R3SUk0SEhvc2cxUlNrSEdVMkk3N3ZHMkdLV2tGOTMxN0NtMzBXNjJ6ZTQ3dlc0UTIwVWZQWWptbWxGbmdxZDY1OTNGSytoVXhUTmVNTUNCNGN3OWFkVlJ1eWUzMklsbTJ2dXE1UXZ6ZHpaLzBycjV1SkdyYlphK0tzZUpGbmZoQ2hCY1hTVjJtRlhLOFpQZjJIZUlKeWJ2TzZkZHczUGovR2EzM0FsUzl2ZlZ2Rnd3N0hxc3NpVnYwVTJ2TE9kUVkzc1lWMW5tTlRySGRkWEFUL2J0OVdKYzhPcjlmd2Uxb1V0TVl0MUJxc3F2dWV6ZkM1czJ2YWlJdUwyUkNLS1ZsZnZZL0NQaXpNSmk4b2h3L01haGhIN0hXRW1YNk9rN3RkT3haMUY0R3pCT1l4Z0l1WjkyckhNdXJkeE9HY3pXQzdWWE5OcGJQWHJQOWRlODFuckY4ZXRLd2RzdldVMkNXK3BpS09tSE1mQ0R5WGduWWN4Y1Rlem1reXpnTnFBNENuQ1BUZGwwaFJsNzU5eEovWjgxa2VXci9mTU9VYzlobDMvRGt2ZWkvWGZtVDdSdnp0TUlOdysvZFNMbVRBVmdNdS96L0QxMVUveHh6dmthTlJEcmx1RlQvVXIrUmR5bXY5VGZYM3NwNURzWVlCT2R6Ti9rU3V1N2xIaGxtaDYwejhFdVRUVXI5blJyN0M0cUFlNThYcVYycnIvZTQ5L080OS9PNDkvTzQ5L080OS9PNDkvTzQ5L080OVBMVDNZS3VyaGpHVGp1SUNoMmZpQ2Zxd29qYTV3Sk9ZYVQzMWpYWmNwMTRwOEZ1eVdWTnFyNExZaWx4bC9zQjRxWUs3dHhUbmtuRzNadmtqeDVZQU55VFVXYlAzTU53UnhaYVNhOVhHQ1BLY292TndlN1VOS3VkZjc4QVBHbmpuMmNjTnFsV1BhemdQWExlR2NNZlpxOE9kT3B6Q21wVnI4UURmZ2dVMW1zZlU1Z2JBejE1VkQ3eldXMkNmRTJ4b1FkY0pjckFoNWVQQnFEZkdHVTgvMDlldmVWWnBMWTJkY1E5NDhlU2Q3MHdvcHh6TnJ6aFg2a1crRDdQekJuMnQ0dnZrV3JPYURXWUdpTzJ2bk9Hb2Z6MnBrdGVrL3JWSXZIZTZRMVBlNXA4YmRyUTMvdnZZVExhWTcrWjlsQ25uMzZTekJzTUszMGw1cXZXMG45ZW1jbzE1b2Y1UmxkZiszWGh3UTJlTXZlNUF2Vm5qdkRoZjFzbXp6Yzc3Vk52NlRwYWZ6VjNiWENIb0E4T2FpNXI2akNOOFFHSzRuMXpuQnA3VjgwZU5XSTNrSisxa3FLajdFR2J4MjJuZkNLUFFzRnF1c3lKNS8rN1d1ZkFkRTZPeUhMam12cXppM3k5YjU3Sy9OZE5rTCtwcWhnSzNzS2pIM3UrYTMyZXB0blh0QVVZMFJpR3g4ZzYxeGxML1pYSUEzaHRuRUxrdHlBOTVMSDBLb2ZkNnlmdkx1REVpcW9kN2lUOFAxdFlXOWpQVEVSVzRRS2dXT2ZGenh2akRjMFlmQTFsRmZNNSthR2Z6dy84MTZoeE8zM3R5a1MrNEUyem9XbW1zSmovNTJ1L0JqUGtybjV0SHJRSFZUQzIrTHJ2clhITlNqSVV5amMyRjlsOS9URDcrejVmLy9zZi8rN0wyNC9jdi8vNFMvQXkzLzlxKy85d3ZndmY4SC84OCtlL3IzYzhrL3VmaTQvLytmQThYMjhWNnUvUFg1RStwSCtNdi8vZ1MranYveTcrL0RLZlNyaFByQjkvSyswQjlRei80TnZUYkU2aTVyMGVKZjRwT3dNUGRjbytkbU9vRzlidE1BOGJLNzlzMExPQXJwL1h6VGI2dWtGc1ZPYjZ6MzFqazBkMTVpcFVNWTVqN2hkeVE1RmIwdTRWNzdMbUg0YkovR2k2Zlg3TmFCL0FBbVp0QVlYeUxaQjFUVlRqVDZsZlh0cEt3TjVEUlZOMmd3d1o2QjdCZm9kZHBIVWpPZFB2OUgzTStwOGozdUt2b0pLN1pCN0VZdjBxQXd5Ry9LYlJaZjROcExRR0d3TUNuYWM1SHcvNSszQVF0YytpVEdCLzBqODFOSU9XLzQ4M0FKOTZuQ295akhNVDY5dXJ2WmJhQXZPYTFySzNyOUwvQ2JJMkJUMzdoTzdXVHE3VGhqSXVjY3pDTGtmWHgrRm1HR1NIR1ZhTkdTTmRTaU9lY3dRdnRGK2RuZmpqVi9neVVkaklqei9qbFl6NWNjdzR1dGRDekJ4eFBadit6NXpkR2lwbkhZVGZzWE1sM25NMkxaTmVkbkwxK0l6K1c1djU2dkVkWWk0Q1BvNk55cm9va3MyRlg3dmxpOXI3dWZjY3lEZzBkMW1VWTUxcUt3SUhtakNYWGx2UDRsdkZJOXJ1RmUrQy9BM0JXek83dysxSkd0cjROakNnYVRmaWVJUEdsSE9YMkdmaUZrNG1sRGF6bCtNMVZJb3pzYnNIdlhNWEFGUGN2NStLaWV6WmxkdThNbzErYTV4bEYrM1BoOStycTNuYjF5VFMvRG1qZWs3aitncE1hTkduSFM5K3dkdTZVNThPWTZxaUM3cStWWkRvRW1TWWU2eFZmemV1ME4vcWJCeUpuM0JJcEtubE5ZbkhXR3NYNEs5VnFvczhoRUxYVmVRNU41OCtwQmhianp4bFMvYUZyM3dzOE5VRnMvVW41bjZ5RTl0ZkN4SGMySkxhbnMvYzNhaVJ2TnAxTFFiRzMvNzdRUHNLZWVRaE9IL3VoRW03Q2p2cnplMitVK1BhM3ZhdTBkOGl4RXQ4eDFhRkNiYlZ2RDJTcVc5dGVlWTZIVWFkOTh1MWd4Mkk3NEVFUG5RRWVLdnJCbjhwMExZQTdxWjBFcWJyek91TmNOOHdadlRhTE42bjIybFhONlZyOVpRM3NMTTFydXRsM1pKb1VoWDJRY3p2TlZ0YWIxUkgxenZnOE85OGJSYjZ6cS9HZHp1cGlhOUR6VW9Hamp1b2dndTZ2dHg3c0VlK1oydW9xTU5vYnRKNWtYT0srRFp5c3A5QWU3R0FtSnM4Um9WZDE5VHU3WStwM2Fhd2xCOUNEdXpITDNjVUp2TCtVNzBVYk0vM3J4SXUvZmUwYmtSVDJ0TlAzeGJlOXAyQnBHRytmZ2xUZG9MUU51V1ZJNG9IZWFzLzY3eHQzYlpFWTZEUlVUQnpHMW5iWUdtKzhWR1o1aVluZGxpa0g4V3p2T3RwbWFKUDk1Z0dIQVBGSHcxaGU5VnVVMzJwb0U1OTZwYWRYRVI4TC9ITmZiMzcyQmpZRTV2Q3UxS21JclhFZGF4dStmTXpmVzlKckxTeWhnVTh6cXErNXlXZVhyWk5QK2JIQTkyUThBNWQyOXo2TmNjWVhtYzhjamg2QzFaaGNYbmRPOGlYQXdRZzlkTmdEeE1ZQnh5V1dmQ1BuWWFUeE44KzdnQU1pNDRvU2RiR0NWTnRDWGdBNWxZcWhIN0tndkdDNTNqdU4weXE0VXhnM2lWRC9aQnJzUWFydFVYeFVPYWNlblpkdm4yNzJWYzU1ajVhelV3V21vNlEyejdDdkQ5S0JoMnQxaXB3am5oT1JlQk40TWQwVzFOVjNSYzM3akM5UWpOdldaRjF5VFFLTjZoTEU3YlRmbGJGdkh6ZUJZc0U1SG5ZdXYyZGFxb01uNkYwc3FQNGUxNzRqc1NMbDNDdXJVOVNlKzZ6dWk5WitsaHgvQTN3bUtUa2pEaTd5VncwemZpbnBUNEd2cW9LTHJTNk9yYnBleWpudEsvWmlTZThocXdVK3hrNnd1bTJtbFFjOWN4SVBtVElDckxlZ3FRYytPcHRSM2hNN1lFbjZLTWZHQUxmZmZKcHBWSVlKcTJsdTBJS2RJYWJkS003bk0zMmkrWnVpYm0vM1g3VUpzVEZlYTRBREtaczduUWN0NjhDeHR3L1lpMlR0Sk45V0k3WjJqWERXcGtIT0xmQ3haempNNERUNk9remJIV3MySHBvV3JlbWV2YmFmZGZYWnRQTTBOMjI5c3ZlVzk0ZzRwdEVrKzIxSllyLzNLYXp6SnV3YzVvSHlyYUIvQWxwdlBhalprRGhCR2pZNGIrTzNidm9RckZIald0VTEzZis4ZGlYV3E5QkNPNDFTelpxdERrS3RhU0M3eWc3elBjZTBTUmhHNFFCMm9tcTl6K3RTTG5EMFdLZlhUdmpPbmlQVW15WlQyWWVhazdYZERYRTdHam9iYldneHU3T1k3KzFVU3B5VFhIdzlYZjA1UEgxYkRkSlZhWStSeFp3TjU4aXR4TXQxQWJQNWJiSStHYytqUGpybGZXR090elN4RitzeXF1SWZJZGZzNmp2WDJlelJRbnNibGVJQlNGNFVDYnlhcytQb0lYVis4dDc1em05WkMySkxBS3VTeWlTRzJIam5OYTJiM1BrNXJwajNTVG1IdE44enBZRDJkMmd1SnU0dkdpY3RpYTJuZVpTK0RXcndOdlVCdzZqTG5qTlFLL28xYVdnZndlZDQ5akUrcTMreTNQQWI3RDluOWZ5dmZ2cHQ3a3kzSDBONTl6NTUrYmJzNjlLZnIyL2xleXVJTFlubmdGVjlFclludnZaZlJvZFNQcmlyT0UrVDVRdlVKdnBHdTlVM3ZDaFlVRjhteGpXc3Y3SWs2MCtlUTRZeHNDZFZzenJFOXExY0I1LzZuV2oxQ2pHa2hmM1dhUDdhQ3pZME5wV0o3L29JMHVjUE5DM25xanZqamxYKzd2YXZiNmd5SXRlbFhGU3dEc09PMXZKczZ5ZnN5NFcyUTRvcStiM1JsdXBla3RoNlZOa3ZIcDIwMWJEei9CVENOWjZWS3Qza01udHBuN3JBODhuNVE3MWV1SE9tay9YcmJaK2ZhOFZXelR6WlhoVGFSK243NHZuUWZ4bk5YeGZQZi9ZN1Rmbk1lTnlUMWRDV1FkeE9ZRjRJc01nTXcwNzlTd3c5TzZZREVLU0h1VjgxWjZOYnMwa2pPOWxOdnovL3plMWt3elVLV3RhUytPWWFjMUExbnlQRTNlU1pmYVZjTkc2Q2JGMGkreVpJNTJzSGIzZXZ5Mi9iSVluMVY5MmRUZVA5bjYrZDU1OTJLdjM1SXozc0MvNTd1dDI4bjh4MjNqZTZpcytpMnB6ZGF0MlpPL1RTMlJ5aCtkMEZIQUhuWWV6bWZIRlU1eGZtcmNUM0JJYStCRjBNNEIrQ3YvLzBIUERUemt4dWF4TnByTS9rOFI5VHlmSWNDWGRaajFXejVQRWZNOGw2bWEyc21TUHBMeFBKZXB2SjdhRnByYmJ3bm9vWUtZK3BqdHYzS2J2ZXl1cE5aKzN2dy96NmJ6TUovM2pEN2RtYnROUGZGaXdtVTdxSjJ4cElaVGttalZVeVBkUUc1NmN2ajByUFJKRy9PKzhiUm1nNFZXL3hGNi8rVTMxNXI1aFAzSHhmd1BiRld3bityWmFXcmRJK3ZNOHlMdERhK2VXaytEbUlLd0xLTDhyNU9DbXVCWGh4QVlQR2RiODNERis2UWJUZmNpcmh5cTA3bzdQemJYV0RIR3RIZk1GbjVuam9ldHlvUzVhdUJYeUd4QkEvUGVwSGRyNGRwand2aE90T2l6VzJyTzhRVzYyNlBJU1FMMDgvbFJmWDB2RHlER3ZyMGZoa2dwVGp4bTJ0YnE5SDVvZTFybWNmOFUzZGpHWTFNM1l0dkVkWTJ5TURMOStuV2hUMHRDM01tekN1QlFIbnV1RjlNSGJ2WlA5QkRNU2VBK0MzUkEyaXN6V2ZXOVIvVGFsbTFOTVc5SytuR2xranhhdlNZT2ExNmg3VkhRMk1ZNVJyMlk0bDFOSk9uTXVMOWpuTUQ4K1diajBqak5iV3JxU2VWTDdPSFdrK2kwRm5KL2xFL1hNbHJIK0tXdEFUYURSWGFBcDdLSWpiVXFaenplYUFpSitoMmhqc2V4YUY1NVhQRHQ3RytyUlluNDlkWTVaeGQ0ZVE0eHpJT2FBMUdjV2kyaXdHMHpHb21IdHo0L1llR1ZaMGRmNVE0RUdvalgzcTVwKzU1SGk3eHJkSHRWVTkrM2p5blBERGMyN3pZdFRGN3haOFJtUGVYK0d6MDZ5T0hlVStHbkl4aG9zVDNrTjFQQ3VlSThOYzVmaTRuNTZ6bW9mT1lQTTdSdmgxdmorYm42cmY0eGh6YmdnNm8rdHR2SmFWNXJ3U3VRMWsyREI0ZHVUNXVKQi9aSFhpRXAzeVJ2WGpUODUzQ2xxTFVqdEJGZnFYVjNVSGk1OEhqQTdsbUZSeDJBdjNRYnpqL2hNNG5sM0JkODlrZlZTUkZ4Qjd5REVkckNlbnI1QU5mVG5hRzZNOU9sRlhlOHRlRTN0RXNIN3ZzWTVyNFlCcmNFaTRMVTF1aUxOOW1la0N4MmgzUExHbXhKZkxKQjdjZXdzTnNOZDlYZHNITFhNZHhOYmJiSGFBMnZrc3RsWitWZDNDeVBGWHc0WFdZWnBMRUplQVRhRTE4RlBmVVBlb2dxL2tYRU5vL0QrZ2J1bmE4ajZrV21POHpqTWZ2ejBmRU14M1BhZjMxeDJmUHM1cU9Mc2ZyU1A3OXc0Tk1YdmQyUjZITCtQMmEzbHRCN2h6VUFIWDFvUi9KZjlzMzlDSnJ5UjJNS0w4UkRncG4wR3VxTk4wNmZrTnFMNnV4RGlQRW9qbFllL29TMWV4Z0F0cENHZFMzdFBlRjlVVTlZdzI1dHFTSHZISFZiNnVBdXRkaVQrKzZ0ZmMweU4xSkYwbkdqQXQxbm41bkVrTjdkZmJad0N3NEVNbjA2S1JrQ0p2M0JJTmpFdzdyMko5THUyMWlFa1ZPQ3pXMXM2TlNUN1FqaW12ejNIakt2cUo0eGt5WEVubE14M05SMU5xczBZTE9qZkpiQmZGVG5BZFRPV3BpV2JLYVZUVnR6TzQzdDlLTGJkck9QRnRXVVp2SC9QUjVERTZMSWpOV3pZOHl5VjVIOHR6SytZNDNhbVdlRTV3Kzd5VEdINnFiVjF5TnVqc3VPVGFBY05KNEJkckt0UWxVMjNsVGVXdXlaNmRlemt6bW1tL1ZNMTZDTmQ4b2YwSEV6dVNxUSt4TlRNWDB0UEZucUsxa0pmczd4M09aNjlMNS9nUDFpZmgySndUNk84WUdIdU5ZbDlYYW9hajJHaERheFBhcWZ6SGNLV2Q5VGduRCtJVHRIYW9kWHVPNUtZdWpDM3ZnL1ZLbUsyVU1iS2hKMTRucnFpbzIxT3MxMWxjY2Y3c1lyWmZZQzhXT0paQVozVFE4NmVOYXY5Ly81NFQ1UTBUOXZtelBIb2JqSDBhWjBpbXN2cE0zZjVJOXBWOW9saWRWMzJiT05hVzk4My9aVXR5ejlMbHpZKzBOTWFvZ1MyNjJFdTA3azV0ZitSU3poR290Zk01Qk5BTXBibHZsdWZDLzFQZXZDcDlPbkl0aHU4eGlWOTVvZnJVRUQ5c0dHWjE2Mll6VDdNR2ZKaG51STFTemRlaXpoOWdvWENwYnQvcU1Yd3pHUmREeFh6eEhkcXhYZUhhMUtmdlBHZEF0Ymx0TmF1eFV1MkdmTzc2SHQ1SWFzK0pUK1JhUFZSL2dPd05ydVVLL0FsVnZSTjZuaUJXcEZoTW5leXBNMXpCMDBQbTFhL3A5ekZjZFJyR3MxM0lkVElYTXRWZDdZMktNMUcvaHBOUzBOZG9iME00ZTh5dVVHNksyemEzVGd3MkN6ZE56c3pvelgxOVVNeDhzZFprWC9pQWM0WVpya3JlMmt3amJhSHRRcGhGb0pxNmdZSy9VcTQ2TnR2NE1qdU11akxGT0x4MEQzOER1NXZOQmsrVVkzUWIwM3hUZDR2TjVGa3Z3Sm1aNXZtN09LT1JhZGtzd3BPQVVTR3ZrKzlza3RlbjQ3ZFJNMXVaNlp4S3lTMU4xTUh6MzJPV1dkUit6Ris3aWlldWp3MTVDWkxSNHVrNG1qN05wN2FiMWRhQkV3ZTBOUS9BWFJIYUt1aFluOVcxZjNxMmRTQTJHdXFEbVdaTGsvaG9sUDc5NDZOODlrbUlrWTdqOUVtbVo1V3ZZUUZURmxWelNtaXBaM3ViOStmUFlIRVlEcUp3dmpITTBQNVJVcmVwVjBzdTRRUVhzV1M1bnMwamVvUXdxMGh6b1Z3bjU1WDI3WGh0NkpwdTNTYmp0dTQ4ZjVCOXpERHlKNDZ6b1BzNm44bDhwVHhKQXZjei9WeXd0aExnU2lMN245aFRjdTNiV09QenVHK0ZGSmlUMklkWnJ4ejZ5TnQrejBxUVlaMmd0dHZTVkpQMmpEbi8yYjE5d3lwdTV4M1VsMXVhZFB2dmVSL3JFNzNGZzhEZG1la3MxdWNSdU00elNtc3Mrakx2UjRRWXhSYnYvZWJmMmFFNVljbGN5Z2Jaczh5KytiYTZwTHJOdDdVMzYvSzVGbW93bitKOHpYZ3lIOFB6bXZNNnhiNTkzUEw0TE1PVFQ0bS85VGJCbXNRaytWa1ROSy80M0Z5RUZqbS9CWnVicEwwOTBER3dZby9PNlVYZTJzUzgxakZjYUQ5UWZMeGR2OHJ6OTVPZzRYc0tIWTNQSkczQy94RGY1MlZkTWZ1Y1VJdGcvQXBaL1NoN0Q4a3ZWcjR6SUxrZ3JWOVVjblZUKzFXWVUxajhiK2gzUG82THRKQTNzLzFJOHJTZ1p5MlFnVTkrSjU5UlFSUkRrM2cyeWJjcU1lL3hCV2VMWWU2OUxPN2hYRk4wQnNObG1oK2UvWlRuTEV6ZjFYVzBRNk5jZmpsNmtDNWRBVlBXVkpzTzA5a3hQb3RONHNvUnpKbE9zUFV5bGF3WjFVWW92amFVTmMzcXpwTitGN0JmRld0Y1BEL3U5T0o4RUZ0TTR0UjlqdlVoZm5NTU15QSs3UVZ0bW1FQS9tZk1Jd1NuMGR5eUJxTitMOXlFQm5ERExVSjcvTk56Smx5Zm5zVDExTWJEdkRyd0p0eWZDNjdwYzdRTDJGbVoySUUvaXBqWmo0K2h2TjBOOGJmMk9aYjJkZkh0WDZWWVdpT2ZVMm5PcFdjZWtJS1RVT0NRZy9YSmM1dTNrY0IvME5lWjdXUzVaTlU4UVpCcUdyTDFyeVNlbUowYTVaUHk2SzMvTjY4amtMMFNTV0h2R2ZvY01PdlNFL2RYdEEvSnZtb05NT09JakZCdlZGMHI3enlUZlhrTTdXb3UxYkw4aE4zUHYyRC95ZXJ6ajNTMDcrdlN6OWNPbjNmUnd0ZkZxbUp2MWVER3ZkeFhQMEpGSmZGRTNoT2tuSkVpWjZqWVMyNCtOM1hSeHduWmZIUWpMSUpTN3Nmcjg3aUplUE5IOSs0K2pSV2pPRXo0dTY5WUtqbVRsanorWXpJYnY1alcrTTJSZHJwdHRRY21peTBuVnZqbXlHTjlJZzkwU3k5aTNtL3pkaFQyVEdZL1VXL0ZyamZRVFFuL2VGc2NzdXZQNVBIZ1RWTC9zTHJ0b1RsNzRyT3h3QnNUZHJqdWw0cEQ2Q1hMZTQ5em96Tzd4TFNDL3JmVXFLcTUreTczem96eUpHYm5JYlBsc0IrZ0RreTUzclBhRk1uSDlZRXhTWjlQbzlPb2FuNk80OFV2N0w3d25aanNtU3R4K2FQMTFNN2lqY25oNzhMdE56elBKVzdYQ3dwMjRoUHo2eWRmd1FjcnRsTGY5dXJ6QlpiTnplampuNzREOWM2TnQxN2xQQmVHdlBGYUE1WWo1YmhnaGsvY251bnVGZVk2Yys1dXdHZnYyWDZCM2k1U1ZEeGNhRnBmdDZiVHJBZlA1blJZZnc4WkZacUZZbSs0Ujc3bnVBVmVzTFVGTXhCOWZZQ1IzVllFdlE2TURCTG5lWUR2WnoxdTRmZFJ2SUpQZkhiT21TSE9GVHlGSFlwUENvMzIvbE9ZNTFLOW84SU1BSENqZUlhK0pXdjJpTnFFUmU2dm9CMEk2ODF4a1FMT01Ud1YrVE9LZkcrUXAzRE9sek04RG1pSjJ5ckY1b1AyaE5BTHBuTWRGQ3Q3RzR0ZVF3K3RzajVYWSsyZWR3SkdDZXpxdlhXNHlycnVIWG5OV2V6SmVTdFlYcHhydTFCTUhjUGM4YmtWd054NSsyQ2hIYkw1bHNQSDdmeWxFMFMrb1o5ZVdSN0QrWWhmcDgveFlQRmMrRnZPVzc2NllsdUw5WHhoQmtpc0YyUzFKcWg3eFNUbnpXdFNWL1Z4V0t3N1NQVVAxeGw5c0poWHFPZXU1b09GTysvYlVSU2tFY05lanZkQkQydGh6d1QrL2RkcFVMWEdPNnJwWlg0QTE0R2lZckYvS3ZDVG5OZ1pQc2VpdlpiZ1FjWDdodjFFMTViaFJOZjBlai9lcFBtZ1ZkeVRnMVQ3OWtlbitBeHl2WTRidmNyZThWdS9VMWlyckY0OWpFWHMzbXIrUis4d0wzL1BjL3ZIOVBsWTlhd3BqanpEbVdmK2xmZ1MrcHA2azd2bHh2UGRJY1hFcjFQeSt6TTg3ZDR6WnZNK1dhYzBaTmNOMXZCN0RmSFowOXA3cldjT2ZROWhwa1I4enFKTzU3b3d0MXJ5ckovWHhYMEk5N3lCZTh5ZUgxbXI1K2pIOUhrOVVQTHZHS1FCUEEveFdRdFkvYzNnOGd3WGF4NmlYVkNnbmtHeDlQR016ZTNjbnZYaXN3WGV5emJuRGJnUjl6QThTQVF4ZXBwamV4bzgyNHl6bXoxZitCdFNqcXZaeGQvRmM1TC92aDl2Ti93Y2lVMzBjMXQxdGc5NmpHT3puUHZzMmpQZXUydksrZUYxczU0SWpiR3U0SVd1OWVZcHR5ZlZhM01MMlBweHhzM2x0N0wzaVgydDFITzBmYkNlY0p6YzYvVzROdVB6aXlqK1pwQjZ3R09TYVpoQjM3aWVobGtON2g5RFB4QjdkWnNqdmlHbkVvdS9QS1lyRThUbXRiN2poUlllQWg0ZmlGVjVmamluM0MrTVN6Q2JmZkZ3c0NheEt1ZENKUEduVUN1RWVRMlZmTDhjZEo3bWI4eW4zNTY1cDFvNXNJNnR3WXI0TkRlMll1NUxQR2ZGZkhTbXFVYnJyMGFYbkxrb1VPWndWcGtlRG5idExmSHg2bWRuMUZ4RlA3ajJZSU5BVjhocU9pUHc0anBhNU1aNDZ6dlE2NkcvZ2NYbldaeVljMWN6enRITXBsVFVDWWg5ekhWTVljMmdCZ0Q3WElWbkYxdmI4cG5tUnZqK0pqWERtaGg4Nmp1YVltM0IzNEJ0Wi9OZFNyU0hXdHVhMm9PNldzQ2VyY3JvcmJJZVhvNFJxTmVyNW40ejc5ay9wdTZSNFRpYjFoajU1OWpzQ3MzUitEbmxaNXJoVGdQRFdoSS81ZG5tYVVqckl3elBVS2FKeWJrWkJxdHo3dDg3OTkrbHZpcTczMWxzeFo0endFd3puT0VXNlZ3bWpVUHArMFRlQ2dGTFcxbFBGckVYa0hkM0k0d01LVDlmVStxTGFFNE1lUjdsTnJRR1pJOUdnVEpMYW1oUE5kQXJ1OFYzK3hCZHM1bzZjWGRkVy9ZcmRGRHUxTUtwVVl2S1kyNWZ3WldjSXVVOGlYZGhYK3ZheEgydzFraitmM3I0SEV0cmNQQU5QZUhhZE1KNUIwNVp0TkN3Nnd5MnZtMmwvZDc0NE5tWmIvcHdRUjhFNDVEeUZpeThiRmFlNnZHRGRsZk8rOEo1QzBqOHNQWHRzVHJzd0c4QzM0NWFIbUF0VUIxTnhKNTErbTAvZnR1UDMvYWp0djFJUGR0dHJEWGxDZjNHZStZUjZtaE53WjZlNXJ5K0ZLdEIreUE1bGpITFBiYUFMZS91Qm0rcnlmNXRwWS9OUjJpOVU5N0I3THhYeklCRW5zRzB2Mk45TzJ1aVRkZGtiMS9qTExROUhNUldRbXUrY2hTUWZOUFdsejQ4Myt4dnE0SWVOWjhGNmVVNHhxcVpmdkxjU1F4OWx2OEpjMzNFNWxrVk04djE5M0ZvNkQ4OVcvMFJOdStMVi9vM1M3ZzIwMCs1a3ZkYUpJWWx1ZE53T2xPN1EwblYzbWF6TGE4YjBMNXBydDJkWWFpbW1od281THJxUGt3ejdDcTVGc3pkZVU0VWdaNzJOTU1TUm4wRDdIeVZmenQ0clVIa0dUUGFKOHh5WGQ2N3BUcFRrUE5TdnJURXN6SGpES3FJM1ozVkhNVlcxVXptaHMxVlAyNC9aek83ZWhyRXVscWxXL1dBWHVRdjRhM091YWxwWGg1U2ZkSnRyb2VuOGZ3Sm8xaGZJRHFQUHp2WHpiLzUrNmdHSmZaMDYwRDdLSlF2eTdWVmxmR1d5U1g5bTdxYzBobFdzT0Y1MDNLTVlhRzNLUEI5MWV0WE44QmZ5dDVNYjRyRDZvYTJwWWtZckt3dUovS0lNeHcxaTJjVGxNTDgwdEp6eGlkdmJWWDVyNngzUkxIRDNoNVIzZVhWOEMvVHphZjQ1eG5VeklnL2dQMm5oUzhOT2NOaHJjd3AxNThHRHZhWlhzQW9zSnpnRkhZdU1STFZmcDljQzdDUkpHY1FkQ1pMYlpMQXRXZEdvVEhiQVYvZjVDRTFrNjNyaktWWnkxb1MzeG9vbm95NmpmZmM2Tm8xNkpvSi9RSFE4b2QxSyt5MWpOTytJb2IwWXB6NERtaUFQaG9QMGlSV09vYmsyVGZjVnpQK09lRmNNcTFScHJFaDZBN2Jhb0phSnNkSkZEWFcwalkvZTd2c1hpclhqY1NWNFljUDg0bmRUQnUyM3dzanBpR1MzdFM3YWJpZjZEM2h0RVRmZFNmZ2VsN0wvZVYxalJtbWRieEJNZWhtTlBCZm1QaWd4RXVMV2g4M2F2MGNwNVM0SWk2cWpCdVp2aS9wRzViaU9RT1Y0c3htdi9VNC9yTjZITXV6UGtNRHJ0QmlmNk1RVDJZNTMrREVZK1B6bmlmRWxyM1JiZDhKZTRQMXdZMURSUzI0T2c1dHltVXMvcjUzaTJ1UjUzaS9JRzRybnExU2JBS05yVW5jdndLTnVOYUljcnRRelFhZS8vSXpza1NLS2dWeGU0c29keWNPV1MvQ2pkdWcvZUFwTUVlLzhHd1BlbTJBaTFLaUNNVWhMdVdlcHJyMnJDNTAyMGZXMTBuWEZxR3Rya2dNTkZHaUtGaWJkcTE1M3V1YTZUS0t6YTFubXk4K3NhRjZQbCthYTFUbnJ4WDdpN3JrMnNkOWpSclB3YmZWMDdEaTNwclVkNGk5QzFyV2p2enU1cjlaNE5XN3lkTWt6b0ZrTmNJbDZsa25ZbmRxYUxSVFBTbkkxYzdQWDMrYmE2d2NWY3I3b0ZPZE9tSmZxUDg1K2NUdno2djlZbTB1cDZaYTdVWE4xc2ExMkFuVmdpTnhkUUg3SGlydDFGZU9lOWVlOFAyVWhqYlZaKzRiNEUraTBHaW5WYjg5YUZLN0FYeUdESGlReDljYWMrM1hYM1B0YWs3NHoxMmI4YnkvVmE5aHM1NXhFNzEvOEp0UXc2NjQ1eDFiajhxYXJsaWpmMkRObHZIREhhL1p6RWYyMnlHbnNYcURDSzNIdEY2SklRZG8zaE1oTWJwdXBxNnRucGkrcjRDVHA3a05PVXRoYkNYQWUwZG4wVVcvV2QwUG9YbkFrczZmVjhUaGQrVTNUZXV2T2Y3cmdjK2tWaCtreVJrc3JIdlYrYnZNV1NmRmVBY3d5QzBVVzZ1TWY4Q2cvM2JYWTR6V1ZDdU1uREhBMjhZeXpGMVdjbGMycWhNT3NHdWJhdDAxS3NXRWk5ZDB4aFhhYWMzdmsvYmhyTzhQZjZZODFwczFzSzMxYXgyMStsckRhWUd6OS9YK25wWlUzS08zNnpVNy91eXJhc09sT2JHNE41eEI2anFycS9rUlVsU3VWWDR6L3F2c0lWL0JkK1hYZmNxNXM5YkErUys1TnQ0R0tlME5VQnkwRGpnYXhnTklZK0tXbFFheGxaVFdNM284YjZFenBTVE9ubGphb0svbnN3VWxIQi8xKzhMR01RcGE1aXlJOVNSUWNLNDczdHpPVlBacFN2eVZ3RmxBN21mQ2RUcWs4NXA2djFmd1VTUnVqb080dlFPZTNHbXVFd3V6N3JhNko5Y01GaytWdnNreUl1QTE4WTIyRFBNdU1KY1RZVDRqR0lJOUhHemZiYWlyTEl0N2dPWjNYdWRwM3UvU1dYMVg1Q1V5ZGdscWhRblZRcldncjVicEwwejV6SmxRUCt6cWt5bHdZRkQ5Y080dnFlM21ITUQ2QWhtVitJRG05ZFNHZGt6QXNmK0svWkxoemJsR3Q5K3pkakNUSGx1UlI5Y2d2d2ZRTURjWi9oKzRuekNjVGVpdERHQ3VtT2FxNGg1NlNpcmpYNTF4OFlCT041OWh0blpCejFRelc1eFc3TEh6MnRXcDN4b3Y1dytNWmRvTHlwTmlyVXpGU21oK2hLdjk0WDNQNVJhV0crWTZndGc2ZWJZcThWeHVHTXZrT1VBdmRoZ1gzMytPUmM3UE9hM1pBc2RBREZqV2VlaG9GWndqOUQ4emJoZjUrenJheGxzOEo0TGVOemxQK1JyUnZEUERlNlBlYWo1NkkvbjNJTk9rSHE0NXJsd3QrQlc3RllYRCtNYmF3M1dmMWVHMTMwZmpNSm41QllodnErc0ZsSCtCckMvektUa25IZmNwUmIxd09yOWNwaFYrbDlaUkU4MmpadHBIUW53VUJjb2R0YXBLblRNaFZselFlcDVyNDRUcWsyc3BVc0xVdGVVZDJaOXVxbTBZQjBFTTJEZ0Q2dXAwWmlrT01zd0Z1eGI0Zk1iSnVTZDJpTzZCOEpUNU5OSHYxZGpIczk1ZzcvV3NwZWNNVHF6ZWRQRHM4Y2FMOGJMNEhYUnRnMVRidWM0SzVqQklUZ2JhZUdTZlFCL1VpMURQZ3BraW1EMjJyUWdSbTlJYXNiNEp0WEZzM25OYlhST0F1bW5MTnl5S1NSQjExRE8rZXFpaGtUVk1BVk14MWRhaHJSUGJLM20ydGFKK3JwWnZ4dnorKzczeEI5UGJvVngzM1RHSm43Y1RCZkIwUEQrcmJkUDVmQ3UxN1lDaFgwQmYzOUdrOTJsRG0vNzJuSTZyZUZkdG5JaTZEbFg0dnNKc3ZkVGQyVEhqeStYL2hyN0Z0KzEzTFAxWmZLMWR5WS9VTUsvbHNWWGoya0t1eFoveG80angwNWJGYnNSZXpZSzFSZXkxNGRySGt6Yzl6SzJNRzdicVdWaEphRXRmSyt0Q25RRjhSNyt5enZTOE1HTjlHeWl6UmVVMWRTdnhGWFVmS2s4UHg5STBYZXVRemltVHRTekVxTDc5Tko4bytzNnpqeThaQmcvNk5ONGVwU3ArTi9SZFlCenhNQjd2MGJUOVF2STkxQjNYd2FDZTgyT1dhNVdjOStVV1VaSHJ5NzdWbDR1QzRWa1A3eGEzeE92MFkvLzY5dTNqVmQ5cFEydVRmY1pPWmZILy94aGk2Yy9YdHphYVRHVmYrUHpEemt5TkhqR3RRZDZvdlpWK2hzZThWYmsyOFUzenN2ZXd1T1pROWg3WWk2OVYrVUlaTjJkZEhPc0ZKNnA5M0FTdHlRN1orbUZvNy9EN2JmdFRmcCtWbWg5eWRCV1hZWXozUVcvVlRJY3g1OGdrT2VTRzVDalh0QmhwNzVWeGJWSi9TakdFODQ5U1BDM1RjUVRzdUJmckcxU0NhYWc5ODBiOGpDMGZtdUk5SnZ4ekhaRlBXOStHakhlUWNwN1RlWFBodlF5clNQWWV6TExYNFI2RWE5VEZYZm0yS3RYVWk2bU9SNDFNMzdLcE5sZW1pOGw1K3BudTFCYTFyTlZickV1KzQrRlpONWdMZkpJdDMyZ0RueUN5UzgrM1VCdkdLM0x0d0FqLzhIcldMdWc4Qmk5ZGhibS9vbTNUUForakNHbGRKZUpjQWtLZmxHTlRNaXp5bE9SUjZkT2o5RHhxMUNXdTlFR0VXa0tPbTlIbFFNazBYMkxYeHR2UUdlRGhRN2o3dElOdmdGWk1NNXlWRVFHL0pOUUZsUWk3eW82c3g1WnltRU12ZlQzc2FDL2t6TEIvdjRVS2xseGlqK0tnbWsrdHkvVnpINFM5VnpESlA1dnlzVyt5bmtWaC9wN1lQdkw2QUh1S252eGxXTXdlbXhlM3F2bURiOVJhM3VnY2hUWDFIRzlEdWNqemZSY0l2TUk1VnhUSisxU3VnMXFoSDVOeG5URTg1aEc3TnAzcEZ2aUM2dXQ4Tk9EbGNwM0Iybk1hMmcvZGpJSTR4QVZNcjhoWnhPcXFRV3d0UFJzck9jY3lyZWxVOWRCcTR3QW9ucTI2bC80TFo1UWI1RFFzSHF6aUJtbzJzNXhwZ2VjY0dxOFBuNzJxbUZlNlBTUGpDcmdqa3NjUFZrT0h4SldtS21KREJxM1IzRzBCajhWTzVHUWFQdGVhVVNQbm8rL1p4MTNlQjV6Tjh4cVB3SHVTbmJNRGFCNU9KZnpkN0xTL1QyYXlQcXlleVd1SWxhaVRGOTQ3dDFIZWM2dUhlYzFpbnB2Y2NQN05lRSthQjlTdmxlak9naDhwK1R0OXhnSW4rODMzaG9hZWVvb2xmUUtEQ2VmNXpXaWZBZ2wzNitzd0E5LzBDTFhHcCtsc0ltTG9hSTBycS9XTkVoZnc0NW9FWEUyejR6NW9qVGczWmNzMzhOSy96UVhHNXBBbUFuODZyWGY2dGlwN3p1aFR1dHlDSFd1Z3hYM09QMWZPVGNMMGtqTE90Yy96ZWpUQVFWN3ArMTdEUGdJM1VNN1BYZmd0akVmNjNJWWtmeVBPY3Y2TUZoNjkxNHpINmx5clR1QTByN0JQTkU3eklmZlZzOW8zOU90Nks1N241dmRnV1FOVDVGR2VrUnlpSFRQOTRCZU9wU3lQUzJweTYyZTRnT1BXZGN3YXM4b05iYk14cHU5LytIV3R4RlhhSzdJZkhuOXR2QXl0Z1l5TVd2UGpUYThOZXBVMXJudGhLNllVaDFrOFl6a25Td0t6VCt2QnhnTnRGU0hlTWlKY0J3UEpjSjdKUS8wb24vbXZnWkZzR0N2dGdSdDYrZkRySGx4bkVDSGJrdXBncEQ4MUYzM1Avcm1sdXdLMUZCTUg2eUszRXVnNXhYamxBY1ppakVQeW1UZzhpWGtEM1Rlck92ZktPTXVoSjdSRnJSQUhpNEplNjg1MW9qOEtNelhyVWYzOVZCRnJYZFozK3ZmRXlvRDlBMTFDbWxkdTNCYU5ZZDIxdFVGa2ZSYTVKZ1hVNW5vcjJnODBqaHMzSGozOGZPUy9aekJpK3JhZisxMnI0OTVWOUsxWXIwR1pibTg3dytJSTY3aXRZeDh1ZFhtZkhuMzJUdS9BM3lVUHpKZVBPODdCV0ExYUprYmdMM0ZCSzlSemdLK0JYWi9FMnlaR3hEZkdHUFp3cUVTYlNqME1Ia01LdklpNVpxTjFlbXhlVTV1SG93NnVlOGY1OSt2RVdlVTlpMktjUldLVDc0K3BqMnhSYXl4Tm10Wkh1aVQrTi9uTWM0dGl5VUJuTEVZdEsvRTZCZjZ1UTJnUHRteU90RkJIcWRpWENVcTFMVkxVdGVmME0wMnl2MjdldWJvV2M3bE9sT3NVK0RJcE4wTExONzZCbmdMbDV4WTFBVXZybTZWY3ljMXFMOUxjdGMxOTBLdmlrNnZTTm11c2UwdjlqRzVWMkprR3RkemFlUFFyZGV2aURBRndaNGVBNHp5dzlRR2R0RE9kdThmeHZ6VE1sWDU1clluMmd5NTRvWmorK2t5c3YyV2FGbGQ0VEpJSDFiT1ovdW5zVHQzVVdmWTNOODU0SS9DN2dVSDd5VXMxQlNsSEdUZ2xJTWZyMXE1YjFxOVJOOHdGRGYxVUozWnQ2TnZ4ZTArTFVFeHkzT05kK1kvcFJBZlhWbGZBeXpEbC9MVW03WU00NWtmR3haOC9NNjQvVzh1dkE0OEZhRVpUN1dQRzJiOE80bmFyZ1c5ZklLVk45bXdWUnVUa081dTcxbUZHTllmem5najkvd0pQSmJMMUxhSjhDMngvelhMK2d0NkRZOWphczJvU3ZkZkp4d055QWEyNnJ2Qlg2L3FLcytKRnpkM1V0WjhvbG41ZXBadDl0V2FVL0lkNGduSnU4OXAxM0d4K2pOZjY5aWllN1JDeGRkTUR4NnJ2Ukt4NjBMSjJ5TmJUbTlqQ09zK3hLZGE3TGk0aTI0ODRDUTFyZmIyRy8wbmQxRkk5bGV1YXF1ZXpJUXhUY3ZVK2l2dXdNSnZNT0h5aWlNNnlUOFNaZm82VHU2MU5TdnhFSzl3SHNUbWxuQ1hXaW5FeDgxN3RLYlNQMG1lMVdldnBydEwrZHdPdFd0b3Y3NDFsWk10UkVPT3ZlZTlVd0JHdlJ4emprUEZjRGhmYWdPVWJGQk43bXhjazR6eWcxMlU2clZTYk1uRVZ2UFUrcytmdjBKck45R1N0akJQK25CYzk0eVhpKzBiODdUQ0RjTnVPY20zbkZjUGwvMmY0dXVyYitTVlM1QVBsa0RPcitLRitKZTlTcmpmWE1GY3dCUjNWUWcwRGROeHU5aWQ0andFMEVZS0tlbFNvUUw5cEUzWTB5YlYzUEE1S09TOVczOERTNzk3RDc5N0Q3OTdENzk3RDc5N0Q3OTdENzk3RDc5N0RmNjczWUNWZVUxNVAwSUtwMUJuZGlqeUp1ZGFUdHZmbU5lcVZJcjhsblRXbDlncTRIY1lmRDR5WEtyaDdTODlwSitOdXpYRDNIRnZTblRQOFM4YnZ5bkJIQjRvdE5YRndxSTBSWkRuRjVQSCt2RGRPdmo4ZVA3aEJ0clgxYmJWT2JOUndIcmh1RGVHZXMxZUhPMVdDTmF2UTRvSGVGTlJvSGxPYlM0R2YzYWlvQjE3dExkRFBDZWUxb090RU9UQ292cW9IODVDY3B4KzRNV3FmVlZaTG8yZmNuc3hkcGIxRE5wYm9EQ0ROcnpoWDZrVytQOVUyTUo5QlhxdktwV3JOYWpibzE0RHRyNXpocUgyOXNKTFhwTUcxU0x5blZQRXJYTnBuaTM5dWNaalArTytiMHBsc01kL04reWd6WHVkbjJuUVZPR3pLVXgwRkN5MnJUV1ZhekZPaC9sR1oxLzdOZUhCNzFzbXp6Yzc3cmVkM2ViNnNRTEZXRTlCbHhpZWVuL1VOZmVVWjdZVFB3V2ZZV0NmVHZGbVFHTTVQdWM0TlBLdlhHckVheVUvMmFORk9VTXVFdWFaZ29hMUpyaDhxdWpwVWpsdDBLNDR6TUluRnltcEROWGxuSy9qM3k5YTU5RytOTkhqUGREVkZibUZCSzNDcWRkL3dhSTRNZmVIWkIxcDNkQ1p6WkxkUFllZFpHbEhlbTlTMXg1QWZackYweTR5Q3RYbkorOHU0TWR5cHR2VmdadjdNNzNDOTNreEhOT2NDZ2J4NXF1NWN4eVQyK1BUYUNhbU9QWlkrN0ZUTzVvZmZUOC9iMFNscW4vRUZyMStaSCtFMStlOExUUXJXRnFzRmFHQjNtV1pxOFhWN2tHdE9pckZRcnJFNWYyOUpyMS8rK3gvLzc4dmFqOSsvL1B0TDhEUGMvbXYzSG0rd3YzdmYvdlBrdjY5M1A1UDRuNHVQLzh0ZlhheTNPMzhkdkcvL21mb3gvdktQTDZHLzg3LzgrOHR3S3UwNnNYN3dyWnlLc0cvb0I5OEd5RUVDWm1rOVN2eFRkQnJHZUQ5c3VjZE96T1NydTJPWm1HTms1YTF0azlKTTBKUjh2aUZwY1FSbE9EaWk1SGlwKy9COGl4Ukw4anRQc1pKaHZKUGQyRnFFTnQ1NmhwWFM3eGJ1c2VjZWhzdithYmg4ZnMzbzlSWWFqSklpRW43YW91U3Vtci91akpMM1dDZnBSeHJhVXVMYjMxNmhkUUQzQXExT09YajVtQVA5TUF0cGgrdE5CTlExYTJ0SDdvTThFamE2eVI0UGsxQmFhTFBzZTJiNTk3UDN3R2p4Vk1Fa2ZKOWIrZlVIbEJaU1hYb3pHR3QrWlNIeE5uUUdFU3JleXlaN3I4TmF1a0I5TVpEZUN2Znp2T3YzTnBLZmJVR2NlQzFyNnpwOWN2U0lDNGR5bzBBQjh3b1Uza29iVXBBM2dmNFNXdkFaalMrblRBUFlDcWU3aVpDdXBkQ2FjQVl2dE5XYVU2c05wOXFmZ2RKT1p1U1p2M3pNaDJzNndpRDhwcWxudS9TNFphRlg5anp6OWN6L2RzUHNTWE4vUGQ0anJFVkFPZEJST1RWRmNqNCt3a3BpZkZ6eXRTSmQzdldOelFrcDZzUjFnSjRqNGRRVnc1aVp4ZDdvNHRxWE1xYzNSNHN2cmkrYUlTWWpuSTMvdzU1eW5pKytiMktIZVpreE05dFF0cTljbjB2YWdHejl4N3o5ZVhIdHN4Q0EzMGU0MUNQVTB6N2N0eTdmbjhSODdsekJSWk5VRDYzMHlkUnlUek9RNVpDamdwdTdkTnRYenhXTVQ4U3M3RFlWM2pObDhuTWtqWVZTYlR2dTl3cGx1dGNydERXWmpJL1FCcEtoSkJVSGdxU082SzdMMnppdW8yMnNrcEN3Ymh0MFltbURQRVFFaWVNTnlxRTBXYnVkaFBFQlcwK1JJbENrMytKVUF4bWRPZnRkVjhNK25kSjVrZlVObEdnZjJzY1Z0ZFhrTlM1MUhDYStzOEVlMkk4SUkxc1hSMG5CemhEM3p1d0RRSllZRlFCdHlWeWxWNUNqZHdoTG9TMVBVZ2dJVVQxRjNiekhJbTNSVlluNE1Sc2xTcno0MjllK0VVbGhUenQ5WDN6YmV3cVdodkgyS1VoQlNtS0pGSGtYRWwvVlcrMWRTam05Y2RjVzBOd1BGUk9Ic2JVZHRzWWJMNVZaRzg3RWJzdVVnM2kySjg5MmFOTzFRR3RLK3pXTTVWVy9sZnZDeTlTb0ltUzdSUVZkbDQ2dFMrVUNHZXlBZjBkR3ZTRHVBNEZxY0dwYTQ1a0lUK1A3SnBNNkpIK2pwYmJrRm5SbVJzT2NsTk5OK2JZYU16Z1NTUnNwSFdOV2ZqSzVkQXdicFQ5dVFGSzdONWJkV0lheGZ3R3FNdytOYjFlL2M1TEpQQTh3U0dlQjM3OWVjcG1lVWQxYzNlOWRtWTVvMldxTVRoOXp2MmRLUVcvMGRaaTIxNzR6eVdNZ1pieEh0aXlqR0V2djB6YWovOGVMa0VvNDd6M0RVano3c0E4VXZCN2FMTTJCZHBDVmV0TjJGQmlySGV5M0dHakVJTDVDOW1RSi9zY1o3VUJTc0hjSjJTb3Y1MnBuc1ZhVDhpS1Y5YjFNTmE2a3F0ZmlGb3ZLZ3dyUTJxaXY1M0VHczY4bno2RXBacEFXMnp6M3lhVGpFMUxnUGd4T3ZYQ3o1WE41ZmdhQjBvWjdNMk45ZzhoekFYb3lLcFdlbGUxYkZGSW55S2x0dklWMlFvck1JQkxlMWk4dDFiYTVMRnZxMlo1TVVzL2hRdXU4Q3pMMXc0NUdVc01QU2swSlZKNWMvaDFTMDV0bGs4ekhEL1lJSk5hZlh1OXRwMVcxdE1DSEZ2MW5ZU1F6M3hOUW9sZ2k4cHR2ajVJMmwvWVE3MmZCOTFGM0hrQXFLT01RcU9ab3F1YzVVZVMyek8wN2hWM1JNamUxZjZYU2pzUnUwdmRaQnJGVmo2SFJOYkVYNnlTR3NJRUM3OWZRb1hiNVhyS1luWWZTdGpNbVBubkQ2UjV6MlZxeUo3Mk5CNzRjSjl5WG11dkJIazIxRlFMWkNtZ3hVb2h1SjIvSGdhMkZrZ3Z4NTI1T2RXaFBLT1ZRajlJRzFxRUo1R2VMVXpwV3RXOHVLS0FjaU04Z1BoazZHZFhhamxMM21hZGlXdjJKMW5oRGVTRkdmeWxRbjNVZlNQOUduMVZqK2t1ZGo1QlR1bHhrWUdJUEl0UmhVcy9yMVh5S3h6L2VHR1hrWC9Fc3hMTjM3KzlqZXhqa0I4NXBweno2Tng1dk1GcWxHbFNPZXJFMVZmazhEWG1EY01QUE5HcC9zWHBKN0cwOFNZNkM3ZzYvV3dQc0xXdkJIUzVoTFlxbHptSXJGaUVyN2xUN0NYS2hGUGJISmNHZzVUQlIyb2tYNC9XYnJSK0d0V1NkRy80MkprbnRPYXVhNzJWcnZoTE82T1NqM3VmdWdIODBsVlg1Nis2dmlUVExMU2l6Y0IwaFptRndPT3BYaEZvUnlUbHJyMG5XaWhJb21lZS9jbDJheUhyenVzd092OWQ2Vmt3eVp0SkE1cndtM0Fab3RRR2ViaHBBL2E3ZmY5WjVUY3FrZGhuR21Bb3hleFlYdEdNbXFWVHpIbmxkcDg5dEJ0UTY2WFd5R2xsU0MrYlNHTUlGOFVTaGZsMTdEemFXbk0ra09NbjZ2VEVLa24ydy9Nd1pvMnMrWTg4QjF0REFPNS9GdU5DbUVpaTkwVVZkc2M3dnBMRXhzdldNNm8zNzVpR1Zid1YvVHVMbVFXczBEMW80Q1EzOWFVaWxTai82aG41cWNxNnordWlhUXN4L3pQUmxDSzNHcDlycjFGaU9pdTU1c2RiOGlXZXllWHVUYUQzMkhNckp6OGlWZGF2OWZRQzFnbHJjUE9sM0lZK2gxRDJzWmhrcWVPc1o0eWlJSjl0K2I3ejFiVTdONjIxUUQzSWdGV3hCcjlGM1JsUUdmWkw4ZmYxV2ZTbTB6NXhmMmw0OFB1ajhIaU0zdHJiLzZmUExmc09wZ2Mrc243ZGVpWU5EWS94aE9oSFVEMWxQOEdzVG0zRE5IN0hmbzcvM0lIK0FHamFUVmVSN0Zmd0phd2MzMk91Y1hqSi9KamtrUWNab2JaNjROUHY1NjZ4ZW83MnR6QXFheTN0YTl2WFg1bytPMVBqMzlqdWExamZvZnN6c0ZyRWIrWGppRHVxc0xBOFUxNGZWYzBUcEEwN2J2d1dKRmNWU2g2eE9jaWFEU2ovNzNQUTNjeWt0Nk1reTI3ckQ3OU5DTGFiQi9uN0FQcy90RUg1dkVEZFgxSEFnbHhMSDFlRDUwTithajZ4TzdyaFA1a3N5TzdiUW9xQ25nVHg3djJmdWgvUDdybm1mN3oyUEJiUDk4ZldlenovdVRGemN6N2tjVFVTZlJYamkreEhza0JKdEFtcTNJNER1MDFvSlB4UEpmYi9wZVE2MUNnT3ZSSm9BY2c5QlBKdFA3YWR0djZ2dXd5NU9oaDFOZjJjUUpkZFdWLzJ1dWZlYzhYZlVNblZXbDd0dkxlNzBtZGZxVUxYajg0ZlVPVy91azB4ZUJQcGU5aE9YZjJOVTQzUVBDejNEK1pUWExvVm5BRGF4aXhPSXMvZ3plTDc3bm9UYUU1WFNEbUpkRmFGT0tHNG5RNXZLUlEwWDJpQ3Iwd3I3bFB3ZWsxR3QwUHM2M3dPSHU4K0RTQzBKKzI4OWlONDVaQnZrckxKN20vbTBMOEYrQTRaekVoQTdCdkpqcGt5bHJ1Q2NTT1RlUFR2Y3VJZTcxMjduT1lPMU53V1prNlYvN3o2LzJ4ZC9Nb1p0Q3IrcmR5OVBReHZ3VUNtS0xlSXZkelN1bERQNWhOQm83M3g3MUR4R3FpVkhjYnZ1UWVLQ2V6NG43UFBYZS8xVDVhaEU1MzdKaWRxMWJ5WkZrVXRQbW50azQyV1RlMkp4OE1pMUJ4ajFHc2ZWbnh5QmU2VHZmNHpQUGxzUGptZll1YzR6MlBSM2hmanJJN1A3RXNtZk44RjZSSE5wQlNlZWNzVDkzbzdFWFZ0bWc5dUN4QUNGZExLOExXaHNwK2g5d0hnYTFCT0pQd2VKTllnVjBFSWpjVGVMczl2eGpkd0pSbTFRYTh4alhpN3J1QW5TNXdVNVUvM0ZvZmJvNkZuUHVlalRPb01CV3ZUNStQTU52d1Q0eThnSEtmVjJnbnFyZVgvTmVrYUxKeWExVmN3aGVNd3ltYW5kVzVpTHg4aG1QK2pzWDhLVnlYTzg4OXpXazNNdXJjVUN2RGluTWVaeVYydzlrcjVPY3Y0STVDbDlaN0p0bkNQa2RWY211MGJzRk5Cb3lZQ1pXenduVE9hVzVJcjdZQTEvVzd4ekNZNldGcmxWdEw1WGV1Z1VOdjNMNjN6aVBUYm93MXpFbmQrRjY0QkVudXRZVzRZNVlqRmlvUWRTT1Y1elpSUXN4K3pTc1JrR2U4Y25tbGNjYUh6Zk0vZDlROStpd20rekd0VmRhVTk5MFBLZFg5MUxPZXN4V1htdDRkTm5ndldTYXRiVFhwdlpiWFBwVThxeHdocnpXcENBaDg3d0RMN3RRcXllK1EzRCtsMXorMTF6KzExeisxMXorMTF6KzExeisxMXorMTF6KzExeisxMXorMTF6KzExeisxMXorMTF6KzExeiswVTF0NlkyY3pqVm9zREFHVDF4emMvaytMSG5qNXEyR0NmZTh5L0JmWjRvN3RvY2VnNmUxcEpGdklwUFl2andoVmhycExrbHB6M2lGUEkwM2hHdzViWGlnUHR5UC9MOURXcEZ6V1lxSGxSZi9MdmYzLys4K3VldnJRdmZZU09JdjZxSkJhK2tlYnZQemphaGxLcUJYeCt5K3YxdE9ZZDYzNGRzL1dsSyt3TmYreTk5ZVR3dnA2Wm0rVjh6bVgyYjJCajVwK2ZnbTNhai9QZFV4dWpFMzF5Yml6eUZ6dmpnMmVxcS9remtXQTVhbERyUFZkcTdvQWZmSjJLZHQ1VFNIa3UrMFpaRFNsV1RlQXJOMDlCNlZUNXJMNjVsM040anc0cXVVdU1ML0IyekV1bVNLekxLaGMrUjJNS0xyZFNqWENKbi9BbTNaazVyenZMVW1JOUJOazdlREN2eFdzQjVjWHlNckUzZHVaZnkzb013dHlseUdZZzJWNkJQckRtLzhsRHFyQkpiVkhtK3krM0ljQ3B3NkpDNFlmN1J6TDdsTkVYWCtDNm9mN2xxdjdTOXU2WXpoRjQzeENpMlVzWlY4YlgvOHZ4YVIyNkcwYmwvdUhRL1ovTksvZDU0ejZtaS9GYjJQbkhXbFVtcEFOVjc0amxYNVcxeldxWXBVSHN0UTJlUTBweURuQ1dneWdUdUFpL0dLYVBYV3lKRlhmcjJFZDgzNDU3Tmd0ZW10NSt3R1hhUHlhY0dhNUFPaHA0V3JkTnBCNUpyZ094QmJ5eTd5aGg3ZGtuZnBkNmMrU0tJOVo5ZWZScTJEcnhmbEhBQitRVHhYTWxSMEJydFBNUGFlb3l6eEYwUEl2OG1SWFp0U24yUWJRT3F4NFkyWWhMckpJYmVJQ2JqeStJakdka0RIQ3lnVnMxbnRVNUZ5WWx6THFpYjMvbmgyaE1xaTVMVkppMkpmcGJ5ME9UclFmTEdBZllVUGFsbGQycFFiNUw0RldTWG10UEwwczhWOXB5WElrWGlFbGtiWkdjeXpqbUZIcVBMcmxvVG1FbnJBVmNHeFVFNEs0WnAwQTlNZG14RjUyUFVmZDg0N2xFY2t1ZVJlRFo1bmI5SDM5WmJwN0o5bnRub0pUbjN6YWs5eHhpdElYNlFvZS9aMDRDR1UzeW13NDYyUndibHpHRjJwRFIzWlJpT0tzcmNheklZOEJ2TXduNGE3ME5hWnlqT3FxUzhaeFppUnJzc285aGExWmp6bC9xR3ZpQjdtTk5CQS9hQjdvY3FlYWlHZWFXMlJDMHJDVi91bTQyY3dET1ozRHJYYk0vQ1BtczB6MWhMdXVWU0ptd1R4RFZ6NmN0OXB2UFBDeFN5UUcvYk4vU1ljV1ZRbW1jbVR5NmN4N3JZRC9HYzBYWHZIT2Foclc0OVo4eS9jeUhZZUl6aUVDVEVhL1ZINzVDT3ZEdHY3Sm43ME5DM2Q2NzFEQkhiTEVpVm83VzFjMEVpcEREN1d1QkxLZkx1MVZudktQSnlLWjFmc3U4YTVNNDdiaWVxMzJjOUJRWk9NNjdDa2pwYWFMUWx0d3B2MHFTRzFxQUg5TG4rUWkwWk1hQXREYnZteGxPczAwMGJkYm0vWGdxZjYyZ2J6d0EvR0RPOEFUbG5mYzgra21meTRUb0RTYURWNVh1dTVaYXNQekowY2wyT1lWaHhqRTdZRzBEZk5ERGFXOThlcTMzRDNIc1pCOHdBZTJ2ckJQRnU1ek9TWlFXWnFhOFA0d3ZxQ3RkZEZQQTFLODh4STk4K25zREdMQ2hIa0F1MUFEYXZUdGMwaSszTDlzMVp6RXBzZ0RicnJrQmlDcldzMUMyVGMybkFpd0hQU0RkVDExWlB2c0FGMlpnbnBVeG1MWHNteHlob21iTWcxcE5Bd2JBUExVb3RMc2had0o2aFBxVjNJWmRHOWs2RTFtUFdIeU0razhhQ1NGRnhsaCttckhjVHR5WGZzTklhOGcyMEp3NThwOUMzV1FEUEkwaXJ3RDFRWEd0OFZDbVhWbkVQMEZvTTJkL1BISXNRTVVyekJMVW1jOFpaUStOTCsya2VPbVBLblNmR3IwSmNQckcwUWM2WE1QNXdiWFVOdkVpQWh4Z3ZQVWVUcUV4bkZjZk1QYjZ1a1pSRnBZVGg1L2JMaGR6aFIyakxFVnBRSGg0bVZacmRBL0F5R25nSnVUM05aOGpaM0FhcEZya3gxTTBrWm4veVBiU29yaHRiOVB3Qjl5QlFTZHRQbVh3TWp3V3E5aGl5OVNlaEpuVWFMUVBsZTVWVWI0TjRBeWtES29kaW16M1BWcUVYWHltNWVmZHp1U0VIdVlCYUIvQTEwUnlFbkowaTU2eFhmTDhvcTFvODU0ck9NTXcwcC9ZNm1od1kxVnhlL1k1bUFOWW1qNE8ySUtmVlVYTU93eWs1VC9rYVVmemtXQTdXQTNMZjIvZnA4M0cwT016ZE5jOHRSRjVlMGErTTBic3VKYmZXSHE3N3N0cGUrMzNBZWRaaS9MRUZMdDB5NlRncytiUldSSDFLWGovTTYwWFVCbUxCMzlUdmtkU1Y3UlE1SEdLOEMyM3BhaDN0VXpJZHRuNnE1bHU1RDUvQWVlR0tmZkl1OE1ONHJVR0ViSm5zejJYZndDdktaK3B0UU03VFZsZStQWTZZdERTWDRXVFg4aklKYlZkcEV6c0VlMkRRR21VK1RmUjdOZmJ4SklqYnE5QWVBeWNpeGI1cDJGVklmRFlxZkFkZFc1S1RBYmN0NC9BRktXL1lKOEQzbUdNRWdJL1lzL1dFMkpRZzFXS0crUVV1VllwYnFNYWgwYm1DYzJsb0FYOFcwM1VJRkpDL0l1YzM2aHVoREp5UmF4T1RleUorcnA1dnpybldjcTdnQVNiUFRPUmR6ZUxCdExaTjV6Z05zTzBaM3l2SHlqV3o2Y2ZSUzE5NkxIK2ZGb1VnU2YvMHRhK3JhREtWZlhjcWYzV21VZmJ2VVVkU25mVHcxWmx1aXEvSklCWHdRSDdBMjdYM2lqeURjNEVMOVZjeGZqclEySTNZSzkxTWdidTVTL2JSR0E4N21vWGlYWUphWWVWNThXeFZScFVZYjJuZXgvQWRpOHI4c2pNd1hKREE2VmRlMCtJeU5QUEgrWFAyM3FackRiRWI5U21GR0hXREZ0cUxhOHNZZGNjZzkwSjk1TlBjaTl2N1lXdzl1ZENYbVNXdTB0NE5wWEdFYkdzN1VmUlR0Yzg0NDdBOGRaVnFHVVlUK0xxL0w3VDNWMzJYeVYyODZ0dGR0bituRzVUL2UvV3ZWLzJRQ0RJWUJabU1WeXhjNCszYjVuWHhiZk1qblgvWVVuZG54L3d6TWhyT3hQLy9sampUajgwUGVhY05yVTMrK2VtanprenRudnJXZGNhU0pjYWtHSEtDc3Mvc0xyanpyOG5CTTk5VStoNFcxNVM5Qi9iaTVPTnptSVJhTlpPYlBYZkFkdm1LcGQ2MlArWDNXVldIUWJaK3VIWlBNS3RsV0t0TWM2RStEelJ3UjN1MitTUHIyK1ExMHlTMDVRWGxmM1l2YStIMzhqL1BQeUh4YlhpUmJ4L2xzdHJ3Rlg2NTdEUFo3eWRyekdJajNxdGtkbjhQZHVlcTFrRWphYUlTN2tIR3R6M04zclB3MkF4QnpqZlBaTGVWdG95TVNlYnp5MnlXbS9VOVMvbzJ0WEc2OVhQbWh2a2YvTDdHK1Y2WDFUdHB2V0pJWXR5aEl1S3kyb0JOR0haQVhrcjQrNndtSDNOWDRNU1ZxUTZNUGFuRXE5eXpCdHplTmVmNEhXRFhHWU9mREZMdEI4Z1ByOGNmdnFPOUlFV05rWUdYWWVjd2Y3UHhDZkRJc29hRFdONEVyWEdwaEwvSVhRbTk4eDVtTnFFS1g5dEFzcTVXYlYyYVgrcXdYSlVTcmFwOTc0Q1RtNnpWL0MvMUJ6WG1KR2h2ZHdiOXhQb1MvbFBEMm5xNmxvYTJpczlzV3NSd0EzTVJOOEJxZmRBUGhyd0hhcTllaERxZnhUblJQa2pEUHZBTDdaZFY5NHhJN01kay9uRDU3TmxOYmFGcjl4T0ZScmMwWjcrMFAvQVpvVGRLLzEvc2FWR2RIUk1qQS9iQXRtL2doTmdVejZpZWQyUFgyWHRRcDhXQXlSZDBya3JQWVNPKzJEclA2NzcrY0liN2FDQkRYUDJzaXZ5L3AzdnUreTJQV3loKzdjTHZWL2o2eGxpRHUvdXd6V2EyYm1GS25ldzZFbExrOHBtNGZMNmlYS2ExSXpITXh1VDFFYmhmejhCcnp4azN0UnRkbjhTRm9LVWt5R2VuK2ZrYkxqUU5MVVQ3VnB4TnJ0cG5VSTlpOS9ZSUxHT2YyRndxVzl2UTNxaVljWlZVMmtnM3RoTFBCdjVjVnRlTE5zaW9xb21LMm9DUWQrZHIrQ0FzRmFyS1JUNTlYc0h1MUx2dm1uT1pkOVEreW5IZmo1aWpySEZHaDFPR1FYbSsrZmNWT3p2M1M4MENON0haSU8raTcyZjVIOFY5VUYwbm1LMElGQXMweFZoTm1tdlByUXFZRVNYQ3FFeUhabTBsdE5mWkJreVB4K01GWVgvVHZnbnp5emRqMm5zMGVaajJYbXl0UU5PeXd6bEVxQWFabURObitaejlWT0JZUVhhNW5VZTJucEFjN0RGYVBFMDQ0aHYxVjZuMjV5UHpSQUdMZmtjdDk3dkliWlB6RE5FZUFwLzFDdElEMlY4YlY1a3pMS1dLdzlpcWtTdG1QRkpMMUxOT29XR2xReWZjZUVZbG5xOXlqOTBYT3pTYkxYN0VMSEZnNkNUZWpOQkw0MmN6Y1dHdjZsdFdaMHBCcjhsMnI1emJkZ3RCVDBuZFpyT3FOZmplZWYyK1ZoM25QdXhyclZ5Mm9IMDVMOHRud1Y2OGZtNzJ0TjRlK015enozTHoraGozc1lCNW9OeFZpb3FIREQ4ZXRLd2RzdlgwZmZvWi9KU0tQZHM4NVJqZXA5bzVkRmtQOWkyMnNOY2JkM09wOHl3V0VmRHRmSllhNzVCak1heEx0ay9uSWF2ZCtZYXVFUCtIVW83Qm1mRzU2Slp2NEtYUCtucSswU1o1MzhwMXpJaGkwQ3dWZk9la3BIWnZqMU1TKzRsNlpPOVQydGRrK1QvMk9ybWRvL2FFK0tPeGl1TFIzTFdQVzlRS1QzbGYyTHFwKzFhWis5U01pVDgxTDFjbnQ4bmpoOXA3UVlnNWI4VGJjb1JpZlMzV0JHL2FsRm94OHUxWm53YjNmQnZQUWV2M1JmeUlPSS9CKzZTSHl2cjFva1RITUVhdHdjNTFKdlMzdnJoVnRxazAzNGM1ajU1VjBydlFWeHhMNE5ySFNjMVpsenQ1S3VySFB6WHQ4K1h6NDc4MzFUNlFjanpUYXlOeEM5bDNWa1RPTFYrYnZqRlFpL1BJck81OWUyYVduT3VNMDVLZGN5RnVHUzlSU3lPeFRHWDlwczd2eko2aDFONzVqaWsxbWR0NnUveXNNQ2NDKzNrZk91WWhkQVNjQ04vVEN2UlRpTytTUXFOa0xnTTRKbmZZYzU2TDV5Q2wyak0raWM4ZDhuM2p6WHM4WTd5TE4zT0dXdnM2TUt3RWFvQXlyZGMyMENERmRPWXBuSkE4NTd4ZlJERml2QmRYeUhIbXJ1MUpudE9mdTFOdEhjVDZzc1NIa0RPMFFjcmtzek5sNExlYTFuUElaL0k2YVliblh0SFhBUi93NFRPZHpyeGVVVm9IYmpRencycGFOZlFHNzY1aEovWHJmblV3WjNYOFcrbDlDMzFlYWtmWW1zZStNemlGblVaMTNOcjV6RDI4VnZYckt3L01hMnJPZ0ZUVld4cnlHdkRaS3MxYm03aGNpK25LN0NHTDh5YnN6T2YxZVNzSzR1UEdjNkQrQVBodGFpdFp6bXVyYXJWZUlhdTlVVnV6Z2ZrQk5nZFdYbTlyanVtdWwvUFd3YXRJOUg0bnQydGhoZlgraEw4TGpDZ0tsUHA5dXhsOXY4akx1ZkZpYS9sdWowbnVjUEFOL1FRY0l3dmdkS3JHeE5hSnVYdkF5OURnSG8va3V3dStKbFNnUDVWNnpsaEdkc2E3eC9nZ2FKMWE0SGh1d1h6QzdmM084NkRQK2h3KzAzQnEybi9rbjJOWTFBWEp6NGlQZFJXcW45L1hHUmE2QlhyL2ZOWjJHeXE2R3FUYUVpbnlBWHh0S2U2c3BuMjhlWC9aUE1FQkdYcEM1MGpZbkFYTko1bStkejJNUWxOZFNkY2UxOExtMy9nTm10dktNZVJzLzBSc0w4NDlvNDJ6K1plOFg1VDhrcjdhSGRxWXpiK0R6c0hVOUlXWE5weHBVWXExY3RCRTdJbDRWUFlkR2Y1S3I4bC9wc2tCeGU3UFhTV0tZR1lWYXA4WlR3dkoremRCUTU3WkpyM1FPL1ZxbTNNbVBxSW4ycUNtZlIrM2JRTnVyVHV2M1lRWHEyR3R1WUdHc0pUWmtPbzUyY0laZlgwRTUxd2xEMVJqcnFvRysvSFQrMUJiQnJGRnp1elhPakZUOVl6enAvS3pZbDVXcUNOeGUwNWpVR0pYZkZ0ZG9wNjFxdE8zb0hic2Q1NzNPOC83LzFPZTk3QXp2US9XMnNmdDJMN3g5VkxQSWVkNVhPNmJHdXpqMEZhenVlT0hYZE1CTy9TWWU2eUpyV0MydUNUZnBQYnZObDlaT3lXNUlycjlIVEtLc3hucTI3TUQ3TGZmeThOUWx0UGVPaFBEcVhZS0RLdHducTVmUjJQOWlNbFgxdGQ5NVROWnFEV0lQR1YyL3Jyc3JnYzRVTnB5RUJmNy9IemU0L3RDKzY4L0poLy81OHQvLytQL2ZWbjc4ZnVYZjM4SmZvYmJmKzNlNHczMmQrL2JmNTc4OS9YdVp4TC9jL0h4Zi9OWFV6L0dYLzd4SmZSMy9wZC9meGxPcFYwbkxxWUJFSExZMWxOb1dBbWpSMDc4VTNRYXhuZy9iTG5IVGt5bHVQdGRrdWFhZTJUbHQyb2FWdXpiS20wcnpEZjV5QzYwUnJVSXhlbys1SklPL0dmUk1jNFVLY2V0NS9SM25tSWx3eGhnUVl2UXhsdlBzRkw2M2NJOTl0ekRjTmsvRFpmUHIxbll1QkRvNlp4UkFxYlpPRVpnQ3RlYkNHaVMxOWFPWEt1ekhoODhtN29QcnpYWWg4N3pWNUUrTVVqVnI2NU5VdHlCakticUJwRndoTGtMZmh3ZzFIcjVtRnZaOTdESFIyRVFBTFgvdmhDb0UyZGdqbDk1NlNGMEJoRjYrWmlMOThtM2kyKzAwN0JiL0w3aFZQc2E5clJ0OWg1YlhZZjJNUXFXNGpYSVBXZ1VwdjlXcEM2RXNMREgxMUJsMXlXaHFNbkdtdFVJNlZvSzV0QVp2Q0RsS0NOYkZiOWZsTkNmRCtrYUprRUxKM200bGoyTHQzZGJ6WS9HalhEOTFqVjl3OXFpcVVxcFVUb3FwZUJUTURrdTZqQXVVaHdDSk9idFl6NVJvaWdRWUpnM3d2ZGQzOWlja0VJbC9MOHZpdVB0Ym11QVhZRkdBMEl1Z1NZMCt5NXhkQ3N6cWNJWU9LTzU3UGZjbzJzZkQ3N1JQZkxuNWlvUlJyWUFzemJhQjg5V3RWa1gyeU41dlBRTmErY1dvQVNYYWJHdzU0aDVTc2daQ1ZKdEtMcC9FUzdtclFkN0JCSU9BN0tueVBPbGRHSUFKL0gyNTY3UHMvV2wzeEgzcmdBL1lXRnVFRnV4NXd3d2gwb1dZZWpsWVdnQkFyTDhlTDJYMW1CaWFZUHNPZ3MrT3AyRmRBcW4rUGJzeVR4UXhoK2VMVWQ4dE41M1JnWHBHZFptaHJLQ09ISjBOUXpVYVlzNldJK0VrV1ppeDhocm5ONHhUSHhuZzczc21lc2laU2kxTXdEWmhmT1d1UGFCajBsVEdNUlZxQ0dVNVZMUEJqZEd3b2pVczhkN1QxRTM3N0cxRW1SVnJyWFd4Nmcxb0RRYjhiZXZmU09Td3A1MityNzR0dmNVTEEzajdWT1FxaHVVdHBkSWtYY2hzZU85MWQ1VjJzUU9idHkxUmM3ZmFhaVlPSXl0N2JBMTNuaXBERkJGM3pGSnlDd0g4V3hQbnUzUXBtdUIxb3k2THBaWC9aYmcwZzRmemNKakNnVzZET2ZxU3RkMEtmU1FsUTM1ZCtSajZjSStvUEkwOEl5bXBqV2VRU2pFN3B2dm14eStPTUFCL0IzS29WZFRuUm1sMmtnNUJZbHZxekVidVljUjlpQnU3OWozWVJTYkI2VGdKTXdneThjTm80V1EzVmdHQ2xFYWpsZ25Sc1Y5OVRzbmlwNWs0L0E5NndDdGhoc1F6Nm45VkJqRHY3cmZ1L0kraUlHZUxFYW5qN25mTTZXZ04vbzZUTnRyMzVuazhZRXkzaU5ibGxHTXBmZHBHK2lWZ2hndlFzZmNCK3ZSM2pNc3hiTVB4SmF2aHpham96S0lqYkpTYjlxT0FtTzFnLzBXQTVVVnhCN0luaXpCbGp1akhZUEp2allyMVdobmNVaVRkZ1lOOFM1RDRES2JiTDJSejV5Tkg3VVlWY29lWksxQVpwTktxL2xHdXlXMjMzM25LazNZQmkyMEUvR3A5OUhGaG5zaFJxamQ4akNWdGtEOXpHQzgzWEF2eGtxQ1ArQit5SnZNNUZIZk1QZHVpOGxUM0M3bjBQM2ZVUXUraWNMQW5oTUJFbnlySlZLUGtxRVdaQzdDeUpBYWpab2hzTVhxaXQ1ekY4ckl3WHJ5aVBaTkdqYWtXb1g3bVhHcXQrTWVXamJVM3JFNDZuRmxJMkl2VVd1OENZMTJXa2VhN3dvTkc5em5UTHpPOUl6Q2pzcmVaajZjUzFLNFozRmVXWGtHTGJTSXltTzFUejdZb0ZXTmNsUjkrcld6dVBEMU0xSUw0bmc1L2YrY2NxNzYrWjNSK3F3RVNvZWFra3IzeUNxRXptQmJWd3JqRXNaalRkL1lhQUMwdXBUVjEySDZiUjRBL1R4K1lpUExkRHdpOHpmZmFzdEVrTHdHSkg3b09NejVQdUIwVExTZEhKdjR2YU9xcmkxdjY4bzBOcUdwLzJTN0p6c0Q5NjkxbGp1TE1JZ25GMktZL0c4Q3hRdWN6Ny9iV2pTVDhaRG91YXplLzd0K3owclJjNTMzMVczRk5KTkdhbEIyTGVUQ2RjcWJsZDhQTXB0V0ZDalc5OHIyMjFYcTZpTW1jU09UTGQ4RTZYTXlpNjJ0WitzbmI2ckNOWWNMYlVEcHZTbnRQbXR4VjhzMDB6ejZsMGtxNUhLVjR6ek9hVWo5YmpISXBaaVRzenlqUjM2akVEOHh1andXLzYxSE5TVEZ1TzBQVHdJOTF5ZGpwb2IydmxjUEluQmhjenFobmZ0dVhLU2t6YStaOUx1WXdUVDFwYXRZQjBhbG5hRGVxcHJ1YmtFaEp5UjNkMk84OVIxVC9iN1F2cnIyYk83YXg1YnJrTysxVGxTTzFEejFqWUhzMjBkcGFPT2szNFY0YjQ0TXZBaGlHTGNvOVhrMUtLcDIvWjU3cWppL3l2ajVQeVVGUW0zNEo2aUpONTZpN29QWU10am9SdjNZMkE0VDFCcmdhL0FOajcvRzI2VU9wY2dEU2pxRFVyNFdhOEtEMjJ0SzZ5SDUrQWpJVnN6bkxzanZhTmhOVlhJTkhNamJQNTJwK21mWU1tZEkyV0dTVjk0NzdsZ1RqcmR6bldqQXJqVy9TY1g0NjJrMEdEUzh5WGhxV3c1N21nendMcVY5RUViTUJEdDhCQnBwWWVSNGc5WlpiWXRUeHIyV2phS3hHbU0xbE84ZVNpRStGdEFiWU5lbXNuWjAzMDE0TFJSR0d0L3ovRTJBK3NPSWFwa1A0S09zRDZGd3JxcUZWdEMxdFI0NHJpclc0cHRDODE1blV2czdmTFlqeUFueTFqcWxwUVRhRW9CLzJHTUpnVThicTJodFJ1K2RwOWRINWpSTmNobld4Mm0wN3VQbDZISFVqRFVrc1c3S1VnblUyeURiMktNMW1IeDhRODNPZjBNNnpIVDhOdnBybmtrOTZvM2EwS2lhMHAyVjQ2YVBrcys3WnMvRFdOLzYwSU1xbzdzL280SWlzWDArS3JWMGJSWG95b1BZaXJ5TzlzWWtRa3Zqa1dCdGJlR1pLTmJXVzZnRldkUitwOXZ1ZDBKbE5BM21mL1FPL0QwQS8yTi9ZOTh4K1N0OVlDMXF3Ykk4OEY1cXdjRFFVN0lmUXNOS0c5QUtUb294dTRsZDVSZ0ZlYytxR05OemFiSXNwbWZRN050alN5ZlBlU1NWZ3hZRjBFTTJjYkF5c1JmamhGTmdlNGExUkNTdVkxRHMvTDc3RC9HTDUvZlMxRDZheGMvUFBhTzlERzFab0RhdmVjL04vV2d0R09zVmFodklkZlA2REVoUlUrbUN4WE5TMkc5cFExclg1ZXpVaE5hMVNMMzZMUmxhMHMvQjgwT3AvbXJXY2E3S1UvSFBVbnJQM3VpQ1BpU2pUZWdKKzNjQjhuL1ZOQW14dFFHYWhBV0o4N2pjSTFCTnBpVEg3aHR0eFhNR3FXK2J1Qzc5WWFsc1o1NW5RMzdmblA2UVNZTUxjRlJlWnhsMjJNak1laldmNHZHUE4wWXhQRnhvanUrWUg4Ui9WRU1vTWJrTzFHanBkNm9SNmhUT2psaFRCT3J0MmxUZWwzQmcyb2QxQm9vM2xlV01QdHJPeGdoQWZxWjA5UCszRk83RHBIRGZiWFZaa2pkeXlVNXluc21acUQzaVBXdmh4RTFGMmZGb0g2YjUySktBazdpU243RjZ3dTA5OE9IYTZncVZqT0tWMTNLa2l0L3p2R1A3ZTFsQ0s3Vy9MZWxZN1VzcWE3ZVhlMFZ4N2VQR084ZlczYUNkSnQvdE9aTzU1MFNSMnpLMzcxTStNdVhPUGFVdDFpeFpqOXJhb212cjNSdklDTTVKRkFWcFJKNW5QSXdMdmVZTnhJcUZ2MFBkYmZNM2cxak8zMXZTNndXY1VnUlI4bi83WWZpeDN2eDgzeS9lRC8vTEFaVTVDTkxXVjU3UlRvTGVBSWN4eG1GcmxMekhPZ21tMHRDV0V0Lys5Z29GTjdnSGJSM0ViVGw0K1ppZnZ5ZWJ3OG51bGYxMlBRZG9UbXh6aFJSMVFnNmhiMXVzd0tHQk1ad3kwS1dkWFZmV1BNUGNJMHdNdjdmeG5IQkUzc2MrYzBBOUszWHR3OWQrTDcrK1M2OS80TmZuNEFUZ0JtNVpXOWZwbDc2ZlhEdFF4bnR3RUYyQmN3THd5WG16anYzRzNTVS9CMkN2MDRuUzNvYTJMQnhXYWU2dngrUzNSQUJtNktpdytZY3hYZnNjTU1qQWhkMnoxK3VETEhseGdNN1ZUaTdBbTVPejEyOFlySXY3RlRWNkdEYWM4K0ZiSkRqYkJjOFgzNlY1Z3RZaFA5d0FXR0xmejBHWDRWS1BVRS83Y04rNi9CQmZnQ1ZKY29GVyttUnF1YWNaQS93VkhGZ053Tmp0dlJYTVhXZjhNNXQzSVlsTXJFdFVmK1hiUEtEendSRkxjdmFCWXEzNlBRQzAzdEorcHlBdjJGOVBmTFlXWmxGZHg5d0hDNjBWeEJoQUhKZU5JbEdYUTExNjB3TXJvR2M4dXp3QXp1NDk3SVY3S05xczZkL2RiQzZlT0ZUS2wzU2hiVk9hc0dtRmdrRWRrTlIxYmlrTndLOTVzNGdtbXZsdnlFRExBcGl5SzJycmlicFZYSnVLejRxWHp0QUs0THdUZVQ3SUFHNlZoTHdXVWg0cEFWeko5cHREZVJwWklSeUEyMkdIY3AwRU1RVEh0S25JbnNsMXpqQmQ3ZmNHbUhHM3kyZzl3SzdTWHFNWWZ4WDFmdjZPWUx3ZzB6QzhvanRSVWZpOFZXeXRDL2d0OEVsbVNRWmY3OEkreURYNjlJRStrNkV3eHJVWCtiN0pDdjRpQVBRR2VQWU5BZ3dvMmtEVGFZTmlEMU9BQ2o0Vk5LME5LL0Y2MnQ0SDRDYWJsemN3NkRzSExXdUJiQ3pSUGF2TG5qTm16ZkNyMy9uQ2kzcHVQTXRtWEs3ckdHaURNNDJZcS92OXphWmE5Q2oyOXQ4WDJrZllNdy9CNldNL1ZNSk4yRkYvZnUrTmlKL2V1MHA3aHh3cjhSMVRoWDIwSmtuOVFBNk5kaHFrN1pYbmVCaDEyaWZmRG5hdU0xajYwS1FaUzZFendFTkZQL2hUbWV3M2hRSnEyMG1RcWp1dk13WS9FcVF5RkJHYmc0QmxIQnI2alhuTmlvWm1MeC80cUNyUWNUOC9nd1lpMzJ1Q1RTOXlEWUROQnoreE9JQldnRHZObisyMVowQnNCMDNBT0NoMGdKSGRWaWcvRWNRYXA3NXh4TjQxSUdHTkFocnpKN1didFRUZUVvRkI1NkFMR21jTWMxNCtwcCt1N3NPT2h0L2h0OXhxM3AwMVRtN3B6SjFwWmVYYVFSRWEycGx1MEorQ2h0QnRmYXhhWUU4S2tHYkRIamNUNi9QaG1GckZ5NXJObjhzQ1lQR2VXTk9jN0MzaTl4aGdwczE1VUFxeHd5ZWEvQ3l1dGc0TnRJZEgyV2RJREtEc09FOGlqMGtTbi80Tm1ydWVyYTg0ZUpQR1NGWDhnR1Zjb3hTb2lscmoyd1dlcTJlYWZVYVk1UXlLOGRlYXhBQVFieSswQVFEdFd5U3V0NGkvb1EzTTJ3MGRZaU00V09KbTBhRXV6d2dEdURia1JlZkEzNndJeUlCRHNHOVlrLzFZRG01c0JIek5lTFB2bWNITytlb2RHS0NKUnN1WjhqMTVmZDVRVVB5V2MxWURmM2xIMjRYT1dDSzJKRFRHSDdXQXFaUVhCSlAzZzEybFBrcXAxRU9qalIySjVHZkVOanFMNk9RYjNYVDg1bjRsdHNlaldtVC9OVjZhN2RlM2I2dmFzKzAxZVNxQzJJcnYwWEtZeFZaTVFWVHRwZi8yc1IrMkJ0aFRNUEdqNnJBRitkbWU3U3V5dHB2UWlQYWhNeUcrU25MdFdpQlVjcjc1TTk4eS9hcEVIQ0xxRzhjTmlyZmczM0xRdWNZR2hEeGNZNTUrNXpxUkFPYnZIOFl2ODllSGcwOEx2dWJwQXluanpSL3NkN3lTdFpOMzcwNXZITDZtazBmelVUY0E4dDZuamRydmFOZEFkK1FaYjhYR09yUFhCZUExSDE3SUFYbDRqZUkyYTdSY2U5NlpudncyNC95bG9PNFZGQ1ZqT1IvR3E4VlJrNE1DYTJoTEZ4dGNiLzJucHMrOTJPUnFoNFgvbjZwL3ZLWnkrTHBZL1d2dy83SDNkOTJKS212YkFQcGYxdW56am5jQnhsN3RleGFNb01UUUxVWSs2bVFQQ2pMRldLaXJGUlgzMlA5OWo3cXJDdEJFS1l6cDJjOWFPWmhqek81V2hLTHEvcnp1NjdwZjNoRElMTTBUQTFwTmFIb0xmb1hyQ3NiSDRJaEN5L3RiRlRET2h5Z3JEYm1pU2Nic1VNN3RRTTBhQ2lDQ2xSdXNTTHl3Q0pwQlF5K1ArelkwcXg2NzBZS2VWYnIzckR4YURmcjc3NE51c2d6OHB5VUhKeFRuNjdGK3Y2WFdUT2UvVlQ3UDRGbVpEbWFEbGJXN3JQbFNCV0ZFWUh0VkZUUTRZT2hPOEhaT3FCMFVOdk5mbkd0L1htcTEwT2R6RS9ScGEzUHllYzhTKzNOcHorWVo1UGFtc2NLTHA2V1Z4L2YwZXpkOGJtcHp4RE5YaG5nQXdFMENyMDZua3pjV3VsSEMzMjJPdkFEQTM5SENPYmd3dkRGZFdKcllaOUhpY2F4Ly82dDdmL0o1ZHlaczgyUGZKdGdNTW5yZnczU2ZSQzNIZ3NHUFhpZWw2OGV1Y2JvdTBiZkw2OExxYTFEWG55ZXJxT1Zzb3dWNUNqMTExWFNBYTBMelRoL3FYQU1hWCtPVzFYNW1QTHZudEtYSzN3WXdlYzF3REI4d2hEUGF0N2JZM004Q3ovNDE3Tjd2bjdyQWhWdzJqaVU1TEVPdnJUd2RMbXFCVTUrK3dyNjcrVEc3VjU4dTdmVWpQZkxCYlRUTit0WTJydU5Fa1IwaXJ0WU4wNDRxZ1A1c2dCT2Exa0tmZThzQkJEdXNPUWNHUXJXWDNCZnpXc0hkMUMxcndxdTR1Mk1nQnQvZVlqYXNLL0tTYWFpNUpPcHpBRHQvbmlHQVVOc2t6c1gxNkhuYmtFaGVUdzJHaVhtZXhyajF1NnpaeC9sUE9SQ2JhWVFBSHp1TjVTcWFTTmpyek5GWWY2YjJIYmdoaTdnQjZnSTdsby93dksvWTIzZnJRZC9lc3IvcnJMRnBKWUcycnRtM2V4TDRpSk1NSFBIQjNGRC9EWVlQRGpKY1RySzF5amREMlo3OWlueWI2NjdFUzh3SHdtT2ZEWllYZStOMXlkNUIzNlk1SlVGZGxhNjVHbWx1UHVnbW5IZVdOOSs3ODNXeDl5Q3VuMWIwdU9rWmR3OThrQzdCQzdMRjZZUytKNW9yd0x1U0dtN1UxQldObTFCM1IzOTNoODFPR3dnVjBzNGFBZERlWWZYUUdmRGV2OHJrV0hKNjM5QzdlZzY5T0VPZVkrR3B4SUFXZjJhWjRiQkozNTFoOHpJZjFqVTVuQmphLzlTOUpINkRhL1h6T3QwdU12ZXJRR014bmRWNm11SlduQTFNZXgxNmdxOTFKQWFwNWxDYjlaMDJ5L3ZSQ3ZyQ1RGOWpGYzEwaFE5S0FLQTAwS1pUNm9lcXZGWENYaFNhYzR1NVRINlM0Wnp2WlFCNXJCSTB2cHU2ME9keHRxSG1abnhnODF2Z1RSYkFLUXUxYytCckE5RCt3SFMyTitabU84MDd6d0o1UGp4bzI1eTNVZzVFK3pmenhoVTkvK3M0K2ZyOHUxeFhvQUJvd2o2aCs1aVJOT25DdjdLaEhzNzNLbDhQWW5WczVrK3NyQnhDZEE4QzZESmhOaTBiOUdCZ0JFaFpIZ0VnNWJ5R1FLcGpaSEo4cXc1NTZVdnc5a3JxNzUwQmRXcFM5dnVLNGR6bVBMLzAzdml6ek80dkQ3bGR4V0g3UWEzQThqNjN5SnhjczBkdHJEa01aTmtqQjZ4QjM3ZW9vd3pNWkN1MDBsay92ZFBDTTMyR3ZPVGlVRUhsK1lTOU8xQi9OL1JJeHYyMmlLOTRidDFqL01kZGZWdG9VNXFkUERhTk5iUDMxZ3BwSkpPd2p3UXYzTTBQR1o5YWVWNHB2Nm9sU1pTNk42K05ZbzNNQThWT1JON3ltZjcxV1NHOVVmVzNjbDJKZlNzYm1Fd3ZxSXpqNDhPZ0J3UmVsdE1GdmZFTWlJRk1jb2hhTG9sbWQxT0hEN3F4UHFKRmtFbHkrSXpoanNmVXZnSVEzVm0rZTIyMnIzaTl0U2V6ajl6SnZDUTNHSmp0SklhNnQ5Qjd0VGsrSWhaN2xPTXBKbitFclRxcHZVTWYwSGMzeWRCZjdvYlA4d3hxY3EvTDFjKzhnMGRqTlJSOXdpSHAvTStvdTk3K2VQMmUvaHlyOGVOczlDbWNyTWVBMzBENUk3V0wyVG9lSXRWWlVyK0t0T2sxOXE0MkIyWkVhSG9TdGV4SlNQTlNMMTVTM3dxRWN6UmZXOHhMc2lyQTBzQTVTTGdPY1dVdkNyNWplNG5ZV1lQYzlDUjJ6UVk5bnFQbCtpRTJ5Um9Eb1lDOVl2bzRrRTh0RU5oZU9mNTNFYmZHL2JrWUNxVTJ1QUZmY2IwbW9xZzdSeTI3aFZ2Vy9DcWJaVlMrbit0ci9veHpvZWxVMWg2NDVoM1lFL3NRYTUxY1JoZHl3UFUvZ3pLbkVPK0Q0VXZwdjJ2N05XNUYxRmJOb3JUVEVuRlpwSkVGbnRIOGREZU5XdTVyZUM5akc0ekRvQmV2WkFodEdnMVFNRTBwRWkyZVBuTy9rd29HNkxXdzl5Vmd2YlRkZlgyTCtrenZ2b29CTGZNZTZqdU0wWGpNd2N2K2dHSDQzdmdBc05OUVN5cjFENjAybkhFWkVvMnVJQXhsY1FXUG9WOEQ3NDYrOHlUMEZOYXpTeWU4N2tEMzArREcvdUJ0VHg1NU1LaEtzTWxJS2lPelU5RndlR2Q5b2EvUUpCWXBkTzYyWnpFSEh5REJlaytUVi9ZN1p3ZDYrWFhLd1NQbjhON2VHc3IvemtsdUd4emsxdTNHbUp3YkVVNEJwbHR6bmdMUElyZ3ZxN0Z4clViaUxmTDNTM3BDbmZtemFjeVF0eis4Y3c3S09tdGxYd3liM0t0Ujl2bERuOGFRQnZXWkhEdmtiazdQV01NOWRieUdzL3U5TGYvOUJ0b1NIL3JPQndhdEx3L09ITDJUNHozSk1JQnBSNUh5aFpYK1htZ2FCOUdqOHRWT1JhL0UvY3ZQNXpDRS9WZ2RwRm5vVzlUYkowSHFycU44TG4zdXJGbEEvZlkzTkg3M090T2ZzL3RkZmYvMHVDNTF1UWYwdDlhbGRyRm4wVmdUQ0ordmpML1VJTjJ2QWxWUFlqTTVNRzFsdWdlK0g4VS9ESC9mSnFIdkxLa3ZSeHdqTHB2M2hQMm5LWDBITk02aTM4UGp1NmtyZWdPZXd2dDJ6QStjeWVYMFNVK3FCbHZVVlArSU91b0pMbU9vN3JLZjZrWWZ1aXVlOTVHLy9wcmYveHE2Nm5zNTM4WWZMMWVQK1hjSm5NWi9kUDJWMVVTdjJ0K3NaM0trc2NWN085U1dpZHJyOEtUL0Y1dWRYOGk3VzBReVBoRDZ6Uk1SYjY0WnVXVzhERDE3T1RCN2pBUnF4bkRGRWROdis2cWQvbW0xVTlhUHROaThWM0s0Q3FkSTdlV2NzRm0wL2xNMTM0RWFXSlRyTkI3YXhybUlVWml0RGNhVnVxaFVqdWxxQ0VnQmdrcmZ0Wk8vdGVWcUVySjVFSUxId2xjOC9ZRzFzT25XNzk3OTh3U3p4dXlmVzdXVjg4eHZ0ZTg1ZHUzWDhQQjkvdCs5WjZFMk1rQ2VNVWYrNEpxNmdCdHBiajQyM1FTSWxVeGpIV25mcDRGbTVGRktDZ3c1czE4eDE1U2FyTjhUVlRpVGwyU25mVnRCK2hJSUVuZkFqNHltazlUZDRKWkRoaTdMendlOVNsK1hmMVpxWDJtdUFxUU85ZWYzaUJUazBkZ0VMNGF5T2NaSnF2SExvYmUyWDYzT1h3Yk1zU2hvck1LYVBZNXZpNTl0UUpLNndacERia0tPK3A1LzlsR0NUVEt2bXgxNUh6UEgvYW9QTmRFWkdyTjhndG9wVG9DWTRmNmMvN21DRjVIQ05laDU3TzNKajluOXNwcExpT3M4aml1WXgxVFVVdTg3UDhmM0M5NzNYRHlPNGM5SDMrZjN2S3JmVzBISzllRUZIcFAzYVdWeWlwTjFNbzFEMUlxM1VjcndVd3kzTEhBTzBNT2Jqa3VzbEJ5V2tEOFB3eTJ4NTY1Y1k4RXhrMVU4YWJXT2VvS3ByTlJrRzJBbXhic1ludVlsT2VzLzgvcGx1ZGZIUjFncks5STZRTG92aXhubHp3SG5ZZkNnZEFiZHVMeEdseEY3RGNaSEdOb2swR3dTdGZqekh1ZWJSNzVUSWtmOC9sZFhQMXBQNUxsNWxNOVhkZWUza205dlE4OTVIV2tHeDRwdEJBWUEzbzFySmpsdXVZdXdncXZtOFFSN1p1bmVwVGc3NG55d1BmYnpXWmxhU25rTksyY1kwNk04UE8yc2tHay9CTjUrSGFUR2E4alhydDdYSEszdFVSL2xjVHh2Z01jK2pzdUdYWWFiRUQ1cldHSXp1STBwL1VheHorcmY1ZS9laHhEdmpiMDJQeDlRLzZqMUoxVzdCVDU1bnBEQWMwZzBZL1dUNnIrTHZJYmhoby8yYVpFZlgzb1B4WHhZVTV4dk9WZTJBY3ptTzN3Q2dkYlpSSDIzSUdCaGdndVdJak5Md1hrSVdvTGdpY2NYYlJDMm9URnduKzcxTnN4SEIxNjdIWnNKL1g4cHN1ajZQa3lobGR5WUxKcC9qMm1LY3lFRXJOMXRJczE5alZKWEtRaXdEOUF6QjhMUll2YWhlNW04K1dQK25zMlVSd3RFaHI2YmhWcDdHMnQzRzBGay9HTUdHdWtYeUtUNGZTc3dJOTVzWFl5ajcvSzFPU0VDTjJ3U3RDd1M4OXJqU090a0tDV0xaOC9ZUmJXWWlqY3p2cnkyNU01WjM2cVRndzI1aUorV3k0V3V3bUtJNTFmdGJleGJyNHdReXBoSGViSFBSTzhXQ0l5QUJKVmpqaWRpMzlBOTM3TzNPRVVycEtoSjFPVjR3Mkx2aVBsQ2k4OCt1L01xLzh1UWM5OE1uL2NjbjN1M3VWdDJVd2w5ZFhyRzExQVhOayt1Q2Z3TTdMby95K3YrQy9CbDR3SS96cmd0UEtReUxwSEszRjdxd3ZsbFpKKzEvZWRtZ2libnhMYWE3RmZ4dmlhbDhCWW5OWVEvMDMxWGlHaVp2WUpFZjhKNWp5UjdRWHd2U1BYMlpQRk9ITVBFOW81a2YrQUJhKzAwOUdMN2ZTSzFHK0JPcEFWbTN0WmduM1ovREphMUpCQjhrSHFXZDRpOWRkN0QyMDFqaytZbFZzTEVEbnRUN0pGRHhIaDFTaUx2MWdCc3dyQ0pwcndzcmdOd3BVYU9ORmVSSXMzKzBGd250WVZPRXFVeGlRMlk1eFVpRTNQY2NwUXFad3pVMDgwcHcvbkQvTld1UWlnYUh6Zy9HUENSd0RWOCs4QXc5aVBCYTVPdytRMW5DVmdOczFmazU1WDVyUnFTOU9yZXNnZ1QxZE9UYUdHTE9aS2s0c2ZtV0xOVlRHTlNLWkdqMHozZTJ6MjlmZzdlUzZ6cFdIUGJWK0ljNUhBbDNmdkNCbzdCaHhXenU3K1FQMmY4VW1EcmR5VTMwSUlrMk50Tmc4VzhNZzhpZkJ1UXgzSy9sbXlCMTJqTXhES0FIMm9zUk5xb2IxdzlQeXQzNWY2cENMZEoybUVWcDN1YU0wN2Q2bmxnbU1jTGhNUWZKQ0MvNXAzS2tZc0x1dzQ4TlRYM3Z1RTFQemxDZUpsWjNlUGFhbTQvQjQ4M3FhdCtFRnY0bTBSSERweFVYSnEvNXBMOUxHTkFydlYvRkJlU3JNcnJNMXdjeDlyY0RqSitHeEMvYUs5Znhnd3J4L21qQ2s1QUxuRDBKbzQ4bnhOY2ppOExuc1c4TlpzK0ZyWEJGb2JaZmFzdGVpYVYzNSs4NGFUVERNQlJNdHc0Si9GTlI0VW1PNStuUzlBQ3lKSFY2SUxJb214TWNkU3pXTHp6ak81NlUrS0kxdk0vbUNCVnpGV3kvQnRtQ1RzSHppVkNqcmdVK202R1RjQ2xyaXU4T01MMlBjcldhYUcvMGR1UXFEOWE4VnJxMjc5L08vUE83M01PdUk2anVtMTV6NnZUV2wyaEl5L0IyVGNSZTFFVnZKR2w2RVNVdW9mWTI1ZHpuc1crZmV2SDYrY3g5WG5vb1ZSZXFNWlpvVFJnWEZwOWtWK1VvdGY4L0xad3kxMGpWbXZubkpRd3U2WkdJTmg5NFl3QzVwN3pLWG8zSk5YdjhYdms5MS9tUmtlOFlweVE5NElJZFZQTW9tbTg4bmY2Mkp5dkI2VWp6MVpLWHBHWWlUZHBqRE14aEJxVG01VTR6YUl1VS9OYmJoWjd5cmQ2SDh1eHphTmFuODNmYXgwbVZpbnM0QTJKLzlQTFFsa1h4QW9raExJQ0xVbHdHcE5oVnovZ2xzVm14QmR6UGc5VUh6ZVBZTDUvVDdqQW1xaDlVRnN5eFdrbnE1M2JsZTU1bjMwKzJFY25IRlVaZ3Y3N2R6NjN6SWplWlhxVGpUR2NacHZFaCt0RldwRWZsV2YxaU9OVkVQQWJCeDVMczNtZGJySUpmUHNYdGI4TnNKVVc5eDNiQXQ5dmt2UllTRW5VaGRSdGZJRnY3Qlo0VzZ6dDUxZUxqdlk2NGw3RnpIb3hPeTZFMStuZVk4SUVqRHZ4MFZTVFNOc1ExSjFuMHRqZWduZWdzd2w5bGdzWEFoQjhQM0dCd1RreVAzZTlJdWs2d0RseEdKcHpremZDV1RCYndmSm14bEczS0FXNGh3dmd0aXg1UzFJM2o5Uk5DN2VzWDhpMzRtRktOalNtK2JUbmJwQlRNVjRqcUUvY1ZFQzFLYjdrRnBnN0tlR3cyd3VCTmZGSGhRMXBMa1pUbnFXQSt2akZpWmhiSmI1Q05CNW1mS1VnU0VWamdQb2E4MzVGNzAwSUJvYitxaXA0RFhGZzNYNmxlUTMyRElYeHdJd09UNUppTEtIWFZwQVhrL1A0SEdrUmtTUm9PWFhpWXpVMWhEcVJZa25jKytjTFNmNUN2cTdJeCthUXI5Qzg5UkJyakYrYmNkblRjK1lNNmJWNHpneDVValdlNGJ3M25LZHdlaUd1TnBTQTdrZmZ1c0EvMjF3OEV2SzNYaEVmc2JsZFEvZEdPY3hqRjMybm9vNGc0ck54NlpNdkNqNXlYaDlzdXVtbCtGaWV2MFlYbUkzR2NXZUpqZVMraU5yRVhHK0Y1bmQyN3MwUjQ5U2ZGZm5lQnJjWUZ4RG5QSzd2eVhzQjR3N1JqRU4xZm1zNDAvVVREcU9DbHdoemNVT2NKaVJLU1RHVEtDdTRKT083THZNa2Y0QXYrUTJmODkwdHhjV0tISGJrMTRwbnBiaGxiUUovOUczQWNxSk5iSkphUWZSRzRwbGUrNks0N0lkNnZ6MlNjWEZEcUtzVU5ZZEsvWTcvT3hmV0J0K3hEcUFHNTVESTNHOWZvSmNMTlFuR1A4ZXhsTHhuWE8xQkNESERDbzhWRjdNU0hBK2l6MzR2ZzVVeEZJSGxDN3k3S2ZLTUhOTnpYT1ZzWTV4T3RmRm95T2ZOYjgybklEK253SHpZanh1ZVBhbCtaclBZaVNEUE9ZdzhaM3V0WUtCTUgrNDVkUW5xMnpveU96cyt1dzc1VGJTZytaL1lKK0FyK0o2TWFjeStqUllnU2dVaVZtd1BBTDhmL2ZNSlJ6YjRUZUNmd2FuYktqaHIrazRTZ3ZnajNadkFtU2JxMGEzUWRDWHc2c1loaEZ3VjZqTnozTktsTU1ETkJPd0ErOWxjMEE5bTBTbzF4WmF6alZKalVRam1tNzNweEVBUFBNOGdVYXQrYnVrVHhHYVB0WGJlaWVPb2JRQThXKzhTSjVIQzhvYUxRclNYKzBseWVaRmNQdlNSUEtpQ2E1WGxZYmRGZlozWjF4N1VmT2h2NG5TeUhwaUppajBqRy9vZzJwMEU2WjRNK3JhS1BUV0pGdlBzMmw0QnpZT0NCZWN3N01XRTVzY011eTJ2a2ZDc1dWeGd6T2tqcncwOWxoT081Y1h4M3hlNVROR2o0WEhpNDBXT3FrSzRXVytCemt6TEF1NDl4cTEzYmlhLzZ1ZEpGcC9sSlpIanpZek1KSW0waWZUYVROam5JUjZhbVBzRXA0V2RHMkhUeUp6VVdHRldjOHk0OXNxUkxoRmdFTFRPSmpMM0pEWW5IM25QTy9wNzBqbUtvYThaNTJaUjA0TS84N3kycWcxUXJYTnIxRlpCbk1wejMvTzJ4VllqR2p1bm9OOEFlTXh5VHhSNkJDd3YrcWhtQVBpOWhwb0J0VEdZenZ4Y3BZWW42blpsclBzVzA4WjhTMVhMb3JxbTlMendkWVo4d041aVgxY1pqd25rZTBkekxkRERCSDBrWjRXNytxb3U5c0tlb1FSYVV0RjJhR2U0SlRTaGR0TWdkVjhESC9qZXFqcGNDZXZ6bFZwNkE5UFpJbFlYVjZwOUdhaGphbTdHY0Vla2hsZENQcTRQZkgwMzlsVEFjemZUZlRCMlVZL1Y5eXEycUNxYXVjSmV4WmNlYVVQRWh5S0dyb2tWUTNadkdjTWgyNnZZN09RdlFoeVMvMXRzR291Q3h3REUvbG5lRjVyR2djOHdTMkdNYTMyMmVCOU5NY2E5NG50VmpESFVtdWhhNGRRdU1iVkNTTmZYMTdoRmpzUkhiNmlod2JSZEhxNlkyZTJ4V3ZiQWhIcUtlTzhadGFjaUxvankzVlJ3TGtXNS9pK0lPN283emwyZ3lHbytKSlc0akdIQXV0YVE1Z05ERGVLVW1VU3Y1azNkS2FKeEYyaXZUVGF4MS82RjAwNEx6OVNpZjNZazFubUIwNFBhbW5vUjZYZGpFUjdEMHpXczlOeDg0UENtWjNYTjhSWTU3KzJYNHJNMWZ2eElINit2cjErOFV1dVBZL01WanZ2Znhta050cnI1RFA1N3NRdnNCNllSSW5BdzFSNXRPZE5kMGNLcDhFOU1wSG94amZpV3I4QWFmNFIvUlI0Lys0SGVqN1NvZVNOOG1aeGc5ZFY5azcrUG80NzVEZmVxZnJLbE1KLzNwalpFL1JQVFlpMnVQK3pxakg4ZC9OQUcxbHh1aGx6TThnSmVOZ2xwZkQvYjhkb1I0STg3WEFmbmNHSVR2dzNNemhwMUgyYkphc0R5K05uZDRvcDEvYUFZdW9pSk90VEhyYTYwazNMNDFaNjZSU1pKMmR6SWtVOWkrRG16aXNzdU1RMGlyajdSTjV5T1BjNmoydGUzcUt0WEJha0xrWERnd08rSk9wL0s5QlhUenBweDhNaGg5eG11cmpjZHA1MFp6SWt1bnFhQkZ5ZWhkL2ZaL0djMjFwd1ZTZ2xCSjcwR1BIdHZ6VWJIZUNaSmJxRjYzY2piY0tBVnMxQWY0RCtUeHNHejc1dWlEMW1KNVFTSFJLR1BkNHFoS2ZiYld5ek5Ha1RCdGVrMDhKK2EzTWZWL2ZnZk9ZM1hoSVlvY0s2TDNsSTI2SjNVbkNGM2N0czhWbUcrbVQzbkwrU1RKbnh3RFdLSjYzSHoxM0xoM0pZVHAxbjkrc1BQSzlXL3YwRXNJL1FZSHVUZjRhWCsvaGx0bWRNK2Z4S2xreVo3Qm5Scm9iL01lbjBXcjVrSVhPejZ1RjhET3ZOOGRvLzd0MTBEcmp0UlQwdzdNRE1icEtDckFod3lEYzdHU1IzdEtXLzhMazNRZGw4Z2YvQW9OYjhtcHdWV3FRMXZKUG5FSmVjU3J1VFcrN3M0cmtSLy9VcU5STkc3UG9vWnkzd1pjTGNjSXpsaHZLMGNueUliZXdNbVpRdzVzODUwVysrYXI4MUg1NDJiNUFCOFhxT2hQaExVZFVkTUw3QmlQeXA2bTF4TDhJYjZQRko2dlNlMWxSVzgrOVJZVHhybnBsZk1palhEcXlWUlgvY2E2RUUydTUvVGQzYjc2NjlvREI1ZlZidmkzK1crUU9pcjNpMjdhYVZ2OGtZLzFHbzlUWU1GVVdoOGRITnRBY242UUVPOXowSUgvRk56TDZQb2l4S090K1ZZSzZFSlhOUjlsZEJUcXpnNzZKZHdIQmJqRldkL0QyZUYydVNJYzdXL2pDdjFLOWJmZWNWYVcwRmVXNmx5cmJHZWdKTkl4VExBZjZJTG0zd0l2YmFVZGxUek9sTURyZUtyNHovcW00TFB2SDREN2RqZmhlT3QwU2U5SnJaZ1hEWkozSGR6bWZQNHRxZFgrZjc0ekp4U0g1RW9KV20xTHR0RUgvcGRqSDQ1QTVad3ZxbEtqOHpKWVM2d3IyK3hTVjZCYzdtRmdPZEpsaDlXeHA5ZXhmWEF0TmlZYnBzbmZUN2V6bmVVMTJEeFFOOVNlWjlVYU5Tc1E4OXV3NTVadUFmV1czTmJEZmk3dWRhd2V4aVl4WHdtZlFkcnJCVTZFc1VjTWwzWGx6SFhSa3Zkbk5lL3NvYm5jNGExemhwNWtub1N2bjJJUFRlL2ZsNUNhTWFVKy9hNXBSTThKNzFTVHdaeXN3VG11ejE0VnVtY0RMaUtwZm9OSDVnWHFjT0VOTUtJdUhmVTM0UmVHK2JOaEE4cXp5cXNFK1NaSDNqSFRXendCdm5PRW12WG41Tm56MVZDczhQblVld3Q1NC8raGZ6NXV2Sk9ZUmFHK3JrNGRiTkEwaStLLzhhKzBOVUhqR1JhY0Viek9JcjFpWmtOREwxUG5vZmhlKzdxTThIcytkR1pDRFczRFZwWEFpTjhZbU9HWFZsTkRHRmJJWlpJR1o4MmFIQ3RrT2xtc1VtVWx6SDBRTXV6U1BUK2hQT3JEWHFrOTVsclY5blRWKzgzdDd6R3FWMU9oTDVvTkR2Q0J1eXd0bDhGclhtREdwK2xRcjJmeFhNVkxoSGdsUklhOFo5bmV4dkhMZVhlbCsrTlNmQTI4TGxxZkoyKzNITnNHbXNSc3pBOGFYRjJjK1RGSzdwM1dPd0FNNEJnOTRKME1vWFlQeVVFeVdudlpBaDB3ZXdrMEJMR3hTTHNBc09xU21HU203K25KdkZySXp5OGRIekpNR1pHRGhyTHI4MDQrMnA3RXozQU1TVlJTZzVZdXl0K0N4MWh5OXBacFRZaU5OcmV6RVlDSnJJeUd3TjZFd1hXbDlBOWtsUXdTVFFlRUxseUsvQ0lxR1BONnZxQ2dVL3pQd0w5dGhIUEJhc2NZMEozbkdHZ1dPK1I0WWN0QW1jOVZkZkFaWG83UE13eEZ1ZHdaVzBocGVmYnpRTEFTNHRlWkh3MFF4M2x3Sk96alJnZU1ZbTdqSHRlc3MvUDhKeW12Y1VlOUpoeTBPZ1R2S010R3V2YjlFeHVZNytpdWR0M3RwRkVQVkFhNzEvNy9BeVRLZWFxY1FxNEZzaExBdUFzVTNlQmI2MGlyWlBKK3JFeGFKKzRUS3VxMU1rSGZuWStQeUV3Z3ArSUdhbm5VYXl4dFNaZ3ZFcThYQlhueFhwdzQ3dVRPQXBtT1pyMFA0QW5wdEJHVGduTjk2bzlScWIzenJCelRETUc5bzZiQ2U2dDRhZjNxOG96L0pHKzdkZzBjc3pqMXJlNUg0MXpTODQvY2Y2azN4M0RkTGFaelFIdXNRU2Ird0pQeStaTnozT08zRXBYcnNTc2pENnk3eXluZXpUbndERHVRb3VieG1uK29NTEpLZDNyS2ZCNjNCZGtTSnNjN1RYc2RWUzhHRzNFK3N0aEFUNmswMVZ5Nlh4RUUwM2trK1BpMzJhRlR6VlBiSjEzQjdhdTBkNHlTWWJHdTJub3RWOXgzNTF6amp1bHhQdU5zcy92NTdKK3dZZldxZURTTEd6YUtXNmt4TTB3cnFnbSs2cW94VE11VCtkUW1iMWJCcEJUc2pNdWVrSmNDMm5MZTVBTjFyQjUvYXJSUFA3TjlOeXU2UGQvRUV2UkZGOG9PVy8wZ2I3eGxYakRVbHRpK1pFOVgrRVlQT3JqZ2w0ODlFcTViakwzOFp3bnM4bStGN3JNS2RlZWhEMy82WDY1NzJ3L3NpNnUrZjFrcG9YbEhUd3VlOVBYaHJuRnRCSDJpdWFKRUVOOTdscGNnNDhnODZhYWZwS2YvMVN0d3I4SlQ3RU1mR3NEZll1cmNxMHlmdVIrSjQrOUNmUUJoZjR6TWttS1VqZEhVTU9Fczhxdy9uSjh2Rzl6emE2K3dxbTlqajJXeThUSE9SelUrd3Q4MUNmb0N6ZkJYbDJCdVRxZFJlSHpyNGFFUGdQNG8yM01zUzFTZFhBNDkyb1NQekJPbENZYWp2VWNLazNxY3NvMExIT0ltOVI2Q281THhVbGlzOWR3VG9oei92bDJML0NkNUFUUFhHS1lnUisvbUNuS0NtNk1HbC9MOStvU2EvczU0MlhvWlFQRFdTSi96ckNzSmVjZ2pXZGZDdzJZMUcwZGNSbEFicFdRd05zcllmOHlYNVpjVGVIdm1CMXBpamR1Z09Wc3prOE85LzBaMTI0UXUwbGkvT3A0ZzVySFpnMzRJRDZzellaTVZ3azhzcTdodFhuYlp4YmZ5eGx2NFhqaUNEMmdBcTlhMFVrbGVFRnpWcnBub2UvUCtYM2RQRW83ZVpUWGNOZjAwWXB4MVlCVzhCcnE0Mmw3aGROWS9DYWgrV2QxbmlIcVcxdlVzaElNOVIwYjZrYWZvcDBCczh2dEh2S2RKUFIyeGI4SDBCL3ZaTHd1blBCWlczb21pM2dueXFFMkpZV3o0Yyt5THJVNlZUVnFqWGhOMkNGY3h3WjRNTmk4YmlkSE1MZHdhMDBLZWJ6WisvdUdMSkIvbEI4TFRKQ29oNzdCbXcwL3g4YkFmT21WTXlPOGJnbDdid0pZVlZFVEFTNGJtOFI5RmhjRnFadmlGdlVsck44REhNK3l2Y29qTHRxN3FjTm1TTTl4VWg2UTd5aThiZ0xuRE1scDdUZk9CMlJyYisvZ0tucVY5MzZJVFdPR3pjbHhiWFpXem95d09WbDlpMlQxLzRzYTFSRlBJNjhqcTJVTzA3MmJQbnVkSEkzMVRVQjlmY3A4cGl4bW9ibEdKOG1RNmQ1ZHVkY3NuRHJrcFpwZkY4OFp3MXhXcEJIQmdWRm9WakkvSVBYK3I4TGFONG8vMmU5QVBIemxHanlGeHpaRDhLOXVTMXdUbStkbGNYb2lacVVsNisrRmh0c252WDhlb3oxOGJHNzRRazN4WkYrdytUVTJlL0Y1czJaTjYzeFgxcS9sWThIZld0LzRNK1kvb2cvbzNaelc3WkRaNFJoS3BtdkQvVEczbjR3WEdQNXUxR1FXY1FUOUFNNnBBL040bjNMR3VMYm9kVnBaRENkYTFBTEFUekVlZmRSeWt5aDFjaHJyZmxJY29pQS91ZFl1VHVoM0szYWhpQzJQOFFNME5pL3l4RVM2bDFYcUYxM2dkUzVzSitNWE1kc2s5R2tPUGZpazl5eFprLzNVdkpCSWFORXduMS8vT2FnWDNrNnpwZ0dId0lkcmw2YWJJcWJ4Y0d1K0k2UEk1eXA4cUFWMnhOZDN1RTlFM2JIZ2kwSm1oNEJ1dlcrdkVHaVJzZGlaNjIwS1BZcXNxQ3Q1SThGZEMvMjBXQ056d0ZNVVhLekh1Skphams5dHY4YXRtS0N1UG51aDhTM2thY1VhY2F5Qk00OVM2cWZkTWxkdE9kc0k1c210WC9SZWgxMzlFV3RXK2U4TE54dVl4aUx3U0NZMGQ3Rld5WFZUbDhiUytXVmZMemx2M09UYy9OYTlKbkF6OGFIaGpGenQ3STVEbjVPZTE5YlJEUHNpOW93YzlTM0k2K09VZ0Q0MWFOYmtZcjhZT1U3Wjkwb01HY3lQZzY0TTlTTlJ2aXY5SDlmd0JOOWlITlUwV0ovV0tPc2FkYjVta3JvUUUvTDdtUWxNOXZpSXQwTFhKNzM1bFBIN2dHWSt6S3pqMXFqb3M5ZmxQTmZXSzRzMXpYbSttazZPZk9sUlRXY0cyTjVXNEZzWjdQK2FaMitLVmZwZCtTcG9MSTgvSitmR01OdTF1L0k1aXJQemhIeEVjQlg3b3JrYThxMVYzSitMZUM4TnZmWmM1ajAwMEkwUnZUdXVvVHFSaTV1aHp2ZEo2OWtFNi9IV3B2d1UrVmZaUCtwUU95LzJmSUZaZ1g1Q1dkTmF4VXdUU2g0WGxyTTZPM0Ntc1JuQ0REREh2TFl2RjVOZWcrWDREK0pxYUlaTGI0alZrS3YvWDROaGI0VE51TEdHU1p4MjFyR25ra2hkNy8zbnRlUzdQT0xwUHNLQ0NQM1NXRXUyMkp4OFZtNndpczA5dVRhWENuMUg0UDZUUWQ5ZWdzNzd5ZWNxTTd2ZzQ0Zi9LM0tSUFlsVGQxMy9PYmw5T2FTeEJsMnIvNlU5THltdS9QZnFzQXRkQlUyRXFzNWR2OUJEcDNFQTV6ZGorQ1NMeG9VVnJFOU5ESFVJdElSZ3J6ZkZMV3RlbHo5Zkc1Y0JML0NjM2QrSjFnU1BCNWp1Ti9jenJKL01zWVNGdG0yOTNZS2VGd1orWTcyK0J0bTRCOFY4SWRQcHZiTG1JNk43d0o3bEFYeTNJYlRGQ252S255MkdIQldsaG9yN3ZOWjFvZ3Y4eVBBZzVYeWNaaStScHlhUDQ5MFUwVGhjYzRRVzgrTkU2Znlvekp3YzkzbE1Wb2VSdk85MTRGc3dseExOR0VjQXpSKzViZU5jVmp1T0R3VjdYY3dOc0w4citMazVOejdzL1UreTIxQm51ckoyVjJwd2N5enlsbUdPS3BqQm8vZjFPZkVrNkhoZVczL2sraG9UZGczMkxGcENZR1lhYkl6WWU4ZjRSMWFmY0dYM1F5cU5FMndXMDUvUlZuM1B2MVQybEdSc3hXMlA1UFdMY3lqNWVYVVZ0V3paV0hVejZMdFpwTW54R1Y3RFR5TFhmMUJZemIvZVI5TjhWZm5mNnFNTExxaUd1SlRua2tNS01JaUJ0MStERGxEcUVOQUlMdXVBREg4TGVxbjd0cWpOZkFwR1JQQktHaFpCczRJemtQckhvbzlYMW9pWXZrVXhWKzNidThDenljMXJJdEs5dXl0eWEybU8zLzlBemZqZldST2w2MEhqdVlZenRCUEd6VnZWek9BOXZyS1c5WklhZ05tS1BTVUx2ZS9icVBqT2taNUEzYm90K2N3bGFMVHp1VllhNTd4aVRhVXhlREUvZG5sMlZUWi9vbkdrcTF6ZWUrK3RSMGVOcS8yL0NsWS9hdWtreU52c3VoZHJlODE2NktMSGNBMS9uaHcvcTY1ekxUb1JUMndIcHBxOGpFRmYvc2pXVUh1TUYzUEJFVEVmZWlRYjlOMEQ4Z2ZUUnpHWDZhRWs5dllLalZsajRNUXJhdDVjSHp1ZzY3aEcvdE9hY3pGbkx4NW9HWE1PWWFpVlNYSGRpNWgzMkQyYUI4Mnh0cWQyay9xMU5yUGRhRXR6RllrWmVZSVg3a2FLazREelhLQWVrWWgxRmZITWp4SngwaWoyclBVbG4zZGw3UENLVFVMUEt0ZE5jd2FCYnkrdjJWY2piYjlDWGxzUmVvcGowemhVOFFFVEpkR0h6d1BWbnVsTCtodFZuZERpUGNuRWRiM09Ebmx0eStucUQxaWo1OHltc1N6VEdxSDVWTjlLY09wc2NUbkxmSE9ldVlBLzYxWHpGcEs1bzFoUEVZdndNMGZqalZXZ3NWNFMrUGxXbkJYUDM2L01xWXQ1Vk45cHN4d1pyU0JHZ2JsQjZETXBXTnNRdkhpYVJxbWJCTnFVNlR0NmJURmpTTThRMXdiaFBZdUZ6T3cwMUpjWnQwcmYyWUsyekJqbTlHRjJQdFRjakhNZWZ3czg0R2tSZXhENi82elg1R3h2cktld0NmemtDWG50QmMwVkJ3OEQxWmJLWmRRVm51OEpUbU1sZkZoT24wYWZndUdnOTJieFo1bmFyMy9zbk5FaVNqdHExSCs2aGhlbHo3ODd4U2JaaENWSElld1RtUFZyV2R2WTF3VW1XOWhyd09SSjVVd1ZuelF3OXlUd3JZeHphQ2loQ1ZwQnNKZTV6UVZ0UHBTU0xQQjIwOGNaZlFmT2EyaXl1WWdYdWZkTVh2cWpHL1BMcThsTHI3TGZYaWVhSEY4WHlaNU5OME10Wi9samRyLy9IQndpdlRmK0xMTjd6YjZYNW4rUjB2SytSZDdINzNPTHJ1UHVzYkhtc0JwZHI5UzNMZlFneldRcmNPWWNFOVhDTTMyR3ZFUVN5MWZZTytCV29uSFNrR256UEllbWtRT2VKS1d4VDQvbDZBeVBMeml4OHRnMDFzemVXeXVra2V5bWNVdmxlYVhpRmkxSm9yUUI3NUlzZjZ0RzVvRmlKOWpjendMUC92V1ovdlZaSWIxUjliZHlYWWw5S3hzd25VN2dXbU42eHZIaC9aaERjUGtkWWVzVDRFWTBTUTZmTWR6eG1OclhjVkZQZkh0dHRxOTQzTnVUMlVmdVpENFg4WE5DYzlDWThlZ0J4eXZqUHlQODJyQkhlVzlnOGtmWUtycTNZOVBOYWN6b3p4SWNqTlZ2dnJ0Smh2NXlOM3llWjQrNUdqKytMbGMvOHc0ZWpkV1EvdnRUVjJrUFNlZC9SdDMxOXNmcjkvVG5XSTBmWjZQUHFUOTR4dDJZOTBjR1p6VVkvMzdkbmNnMERwSHFMS2xmUmRyMEUzbUo5U1JxMlpPd2IyMWpMMTVDUDdEL1ZNd0dzMzRqOEVEblFxY016MDczb3NEVzIwdkV6aHJUQnorT1hiTkJ6M2dOTk9CZlBjUW1XV09hWjNnY2o5ZVBsempYRjhCdmJFcHllZks0TmU3UGhWWTB0Y0h5K1lCcGJXa2NFbmkxUFNpNlJpM2NzdVpYMlN5ajh2MmNjemlieHJ6Q1MzdEF2blVZbURaZFk0VnBwTmdIbU5QcVB6M0s4aGdGWlU0aDNnZlRTeXp3aHhHMVZiTW83YlJFWE1hNUxWZDR4bnYvY3Z4MGgwRXZYc1dmTUxzZG1TNkpGaytmdWQ4SlcydW9kN3dXOWg1eW1SUGIzZGUzcUt3Rno1SEpaMm1LdklmNkRtTTBoajZIeGZpMnZQYjhyUThBT3cyNFRKNmZ0UWVtMVlZekxqMkxVc1lWUElaK0RidzcrczZUMEZPbXNmbWR6eXExMjd3Kzg5bmFTQ1BrMFJ5UWEwbjJuMmdjTXkvMzNqdnJ5K3VLOHJGSW9SRlFvK0g1c1ZtVmFpMzlRL3crbGV1VS9TYkloZDdzclFhY0hDZTViWEJvd05PVHhIMkhSQ20xUVcwc2ZLMC9UdkRRNjIxZVh1ODNQMXpsMzU1Vy9QL3Faejc2N0prZGVnNmVBczhpdU4rQU82aHkvZ0p2UDdybVBYK01TK2c5dkVSbi9td2FNK1R0RCsrY2c2S24zNlJYYzJ5cmpuZ2Uxd1BUb0Q2VDErSGR6ZWtaYTdpbmp0ZHdkciszbStQNVBwVnY1YjJjTVU2TmRlZzVBaHY5clNtUERJMFZnYXV6K2s2Tzl5VGorVXM3U2lqSnh3VFkzdWNsekxnOE1neG41cXVkQ3IrQys1ZWZ6NmQvOVhmVFI4QnRKZ2ZrN2RQaFF0K2kzajRKVW5jZDVmSzhoZFlzb0g3N0d4cS9lNTNwejluOTduSFVyQzdWaEZma045ZWxkcXcyYmdObThjcjRTdzNTL1NwUTlTUTJFNmhEQW05SCt2MG8vdUY4YUdKR2FZck03OUxjLzVEVDk1K205QjNRT0l0K0Q0L3ZwcTV2RTY2clhPVThPSmZMNlpPZVZBMjJxS24rRVhYVUl6OXp0eHlxdSt5bnV0R0g3b3JuZmVTdnYrYjN2NGF1K2w3T3QvSEh5OVZqL3YyZjF2MS9kZjJWMVVTdjJ0OFdqYTBQVlkza2lOVkJ3WmFKMnV1UTRjZ0t2eFNiblYvSXUxdEVjampwTFFhOEg4U2JhOWJmRVh3VFBkYjNtekYrWGo3VDhWVTcvZE5xcDR4TDNzS0UyY0dyOU5tb3ZaeVRiQ0xzWFpudkNGMVBHZzl0NDF6RUtNeldCdU5LWFZRcXh5ejFpa2JGekYwbmYydkwxU1RrUFdzOEZyN2k2UStzaFUyM2Z2ZnVuNTdTMjNpcGlMZTUvWE9ydG5LZSthMzJQZFRKWnZOZnc4UDMrWC8zbm5WemZBMlBtK0dPbjZ1OEdMeXVYc0ZKVm5vQXJLODA3TEs1VENtdEgvOXBHdllkSmVvL2ZSdm1uUXkzSEJMbGJlclhEOFBVdlF0QUMzbVM0WmExR041YTE0M1Zpd2JJTStiSUgxeFRLM0VqemMzSHBwdXdtVU5qSFduZnA0Rm01RkZLQ3J3M3MrazBOaEVhMjJncnhVL0RzRUJIdld5Qjl3azBoaEVhOUMwU2VDT3U5K2lRb2N0cUZvTmVwZGZOUHl1bllRSTZLaEk1RU5ncEJma1dYWWVYUjJNVHZCaks1dWhjanRYNDVkQmIyNjlXNXkvREl0anJLR2lzd3BvOWprYzN4V2pJem5QUUhBWnJ6bTMwSk4vVnMwUUpOc2xjVHJ0UnFXb0lsYkdHRDNYaUdlTWJZandBTEtZR1huYitaMkhMeVVIRUxYVnhVZXp0eVkvWi9iS2FYNG5yUEk3dlV3dnc2ZnQwbUlyNjhuM241L2grd1h2Qmk4Y3gvUG5vKy95ZVYvVjdLMGlwMzN4Sko4dEljOWRvMXVhOWE1azg2MlNkVE9NUXRlSnRsRHFIRXE4b3NCL1ExNXlPZlJ0bWlXczVjRG1ueFlBL0QvWTZjOFNlYzFHNXhtTFEzMzhmZEkxbDREK0orNi9XbGxmODMwVWVXZGFwZC9MUEpkN0Y4RFJYNDdQUXZLWmI3blhCbFFqM3JGdVIxbG5MNEw1Rm5zMmZBODdENEVIcERMcHhlWTF1QkhuMllKeFVuem5oZURmMnZNYzUrRkU4SVpFM2YvOExPRm5MOVVTZW0wZjVmRlYzZmlzMWlHM29PYThqelZoajAwb0NiU053RWZCdVhEUEpjY3RkaEJYc2Q2RmJRWjladXA4cnpvNDRIMnlQL1h4V3BwWlNYc1BLNlRQZEowZTFpYlN6UXFiOUVIajdkWkFhcnlGZnUzcGZjN1MyUjcybHgvSEZYR3BUNFF2NWRocXJEcm1lay9CWnd4S3Z3bTFNNlRlS2ZWYi9Mbi8zUG9RWWVPeTErZm1BbWxBOUhydGl0OEFuenhNU2VBNkpacXltVlAxM2tlczlqdC9zMDZKbWNPazlSQzEzQVJ4K3Bqdm4yTmRiODNjOHgxNjhZSHFyenBoaFo2c2FrQXh2VytXdUVqTm14YjBKL2tqUUVuZGJsZmh0Vytoa2xmakRTaDltUTZLKzRQVW90VU1LdnVDYTkxN3kyaFFhRjZML0NUeVhPUDArUldabnc3ZzRVS0hMV3RSNUZrKzMxRnBtdnU0ek1ZcFZYODM2czhDSkY0dWFsbGpiMXlYdk8zRjhiRmRkNFJuSENIWVRvWjNFNWdPNzgzWFI3d1Flb2luWHZ1bWtJaDdnN3pIQkN3SjFoRUd2Mlh4YnlTMjlPOUpzRW5FS2ZYY3ZUSk9PNldGSzhESWdyNjFpaWJtRjRWaC9adHBxam9XbE1NVXlNUkRINWZUZEdUYnI2a2hmZU5jdnZPc1gzdlVMNy9xRmQvM0N1MzdoWGIvd3JsOTQxeSs4NnhmZTlRdnYrb1YzL2NLN2Z1RmR2L0N1WDNqWEw3enJGOTcxQysvNmhYZjl3cnQrNFYyLzhLNWZlTmN2dk9zWDN2VUw3L3FGZC8xRDhLNWYyTTR2Yk9jWHR2TUwyL21GN2Z6Q2RuNWhPNyt3blRmRGRncnVlY2UzY3R5eW1tb2NlTUFENjl0R3RMQzI5TXd6UFN6N2xjYTlRaWN0QXAwYkduY1UrdDJscGtnZERtMnNiMExmUG9BbVc0WFBWM0NhMzRKL3VZbi8vcDJjMXVMZFBMZGNCWnNrYThwVFc4djdhZ2hkOVk0YW0vc1Y4TEpXdFNyTURYbnhpL3ltSFpsQ2o3MnFVWFNzWnlEdW1mWEhWcy9QeXQyNnFpMVo1YWVQNnJUR0wrbEk5bTBsOEIwMVlucGhDdGErVHpITi9XczBlYVhmdGJoSGxlL2xobXZ2OG5XWWNPMkdDbmR5dVc3Rk9yU0Zsa2NXTHV3dDlKYnJ6NFhvOS8rcjBOSHB4MHZJRjJrc3hyUTFhMnNRRGRhanFqL1hEUC9kamIzUUF6c0pzU2F2MFJ6cDVVV3BtOGErbmVEKzAzclF0OVZBbThJODNXRHVrTWpjYjE4OGxlREZhSXY4Sk1HK3ZrWmpGZlFQNi9NaGZZbGJ0c0sxYXpXczdWWHNUYmdPUHZYSG5SYnlSclBoTFByUDFVTHNsenFCRGUyN0x6VDJCRVkzNmx2YklOMFR6TGl2azdpcnozSE9OQUtEZEw4TnRIVlZZN05PQTVOclhqS3RKNkgveTY4ck1Mb0h3QlNab0R2WExyajVaM2YveWU5ckc2V2JOZGFNZVZNOUExZnI1S0cyM3dhZWMxSUxaVDZZMmxDSDQ5K3h5THRCTDI2MURXcG1FYTdWRUNydmljMVdCR085eC9tZk44aHJLMURUb3I4L1k5enUxRzlIdVQ0UGZWc0p2YmFNN3RrS2U4WUMrVVZzdU1VTEp3bTlOb2xtK2c2M0xLWFUxWFEzRWN4b1RLUjBrNXIzMDR0N2tlckx5YTNwaDdUS0c5YXNib2ZmYXFRSjJMeW5JYS96M3Z6YWJNL0k5WXNhOUpaQWwzWWJwV29TUHl5bm9kZFdaSHFPeC9hSFpMSHBMcEEvK0tQZmZUTk5PaGx0ZkRuZHhEOVNuMFpHRDZTTU41blcxbGxjeUtWWWsvSHdSN2tPNzB6VWRRUFBtV1B0anZwd3B0dmhQMDBybndXYmkxc1hkSXFnZDB2eWdla2tzZGtETEZpZzdWV3VYYXFFWnVlQXh2b3Y1T3ZLd0VRNTFoUnE0M1BrcWRzNHJYQXBuRG1ydFRid2ZONzVMRFRJdUY5NTgzd2x0ME14RDFqL3ZPeWVEdng1ei91SEJqcDA5SjFDbmFCbktNMzFnRGdtMG5QMHVLcXZ3Si9SYWoySjY5UFBUMk9UYkdybjF5cDJDSm1HZ3NhcUVucHFUWisvaWYvUkY0ajYzeFRxa3MzMW9EVTNRNzdGNXhNZ2Q4cGpiMUxtZjRiUXBOT1hXTnZQeFpxZ3l2ZnFNYkNTZVdnanJDdzdCODNmTVp0REJlMlZ2cVdpc2I0UzJqcVZ2UXg1ZXB5NmgyTXMzYTN2bnh5dXVYK29GWlMxUzNFMnFkMkJhdzY3K29INlZlU05za0ZQek9QUm1PMU9RcE83dll2OVVURTNFbFZ4WlV5SEtDbmZwejdIbXExQ2ZGdUh6NVh1Z1RibFkybUNtYjlGbjFBdUhwTFA5Nlcwc3pZRlhwdmFwdnZsMWJwWmNuNWJMcDY1T3YrNjVLZlByb2ZDTkorcThkQ1o2M0JkL2ZtUG1hNUVDNWZiV3YwUW01MmM5d21PLzk2emN1Unp2ZGlxZnhHMXI4TnkrdEpTSHYveC8vcy8vOTkvTE1MMDVSLy83eC9ScjNqOXowUDRzdGo4eXRML08xditmOFQvaDNHOFhLei9ieDZtNUIvLzV4OXh1QW4vOGYvK01Sd3JtMjVxN0VJWGtXaGhzNU5zR3J2UWMrOWkwODBpalUyb2g0ZmtNRXpKZHRnSzl0MFVvalhxbGRTbzVXeXhheEdoQXV1WWJocDY3UlZZOGVscWczd25nY2w2cUo3cERJbHZzZzV4RVRHemJDM0gybjZOL01HR1d2QmhDcWRoRm50a0RkVi8rTzNLUGZhRDNmQjFjQmkrM2o4V094K21iV2xHYTZuWVk5NCt5dHZsMzQzYks3eGJnWUkxdkVFenpuSEwzUjE5RHo2ejVDcmpaYmJIMWUrbVhxRnlwdXBnZWZtL3cybnQ4WFV4VmdsTUlDemN6UWdpci9ZVGpjYjRXOTNodnBzSDN1NGJvT2Y1NTFpRTFqNklOeCthblR6dUhkL0RFQ1k3SUpKN0ZFZ1duTVlxTm8zOHZXZW4xNG8wZXdzN2tWOHJNbzFYMW1uVU5lUmJoOHA3Mkx4RkYwT21rWTgwVVBZdTMxZFhtVUtWa2pBVjFrRzNEY3FSc2YrVVJXYVNWTlg2dWJMZmRITHk5MmVzMEdaZ3JnNVlZOTJTSDdQN2pLdXA4WXBwTzBkZThPYmFveFBGVC9sck8wbmNkdy9EQlZTcU1zNG9rY1dwbThPK0wwNTVzYjg4c1dibFNYdy9zeHlPOVg5SFdvY2hoQjZXMCtGQ1ZLdmJyMWhyejBOZUNmVU8zNWVqYmh1czJzOW5aVFpKM1FUMTU3TkhWeW51ci9ndHJudy9NQ3dTZUU3N0EvZXdEbnhiR2ZuNkRwdUVvQjVUUng0dWl2UDFabzJka2pIaDJuZDRpSDE3aDZvS2k4WHpVRHVpUTFXdjdNUVZsbjZHdGM0YWVjVTAxSnZyWTg5VkFvOUY2bVVVM0o2RWdEeDJFdXpmdjkwelhremVyQjlFKzN5UGludnJCL3ZBMis5Q3M3Y1haNU5YNmt0cmJNTGtwRDdwRWUvcDNXN0IyK2oyalIwQjVXdGJDYno5R2lZc2V3bkJacUZtQzVWd21IUmg1LzhvSTduSUVHSWUyL1kzSGs5MmdxaG5qTWJsZFlDNUE2cHJBamtremd6TjlzcnVIMGZwRTRaK29QOXBiaWJzZjVtWmNTLzVicVNtUDdPcEl1dkFGUGJkTmVvQzJwLytIVU1WYVowRlRzazNZUFBnM1paeUtuNHlCV1NFRDlPc1lNOXdhcXhGcE1qWkh4N2ZSOHpDNU4rLzJlU09tMFdwKzRxMU9BdjlGVUhkSXROOE56dDg5am81S0VpbmFQdGpwaS9qdnJPTERzdnRVSXRYY2JmOTYwZi9DVlF5QTYyendiNmJoYjdUSG1yTUQ0YWVwZEtJSU1vN2MrUWpncnVkUStoRm04QzNYa09JVm0wbDlpMHkxSXhkT0ZiWlduaHQ1bFB6OWdaMTdXclU4TmdzQWp4WHNaUHRMdXJERUNxd0JDcjY0amNLUmVxamZTQ3FCNVBwWk80K3U0QitLTlR4MmI0cDlnYjlOL2ozODRodnd5WVIyTENuS2ZhWTRpTktnYUZqU2JNTVBoM0pza1N2UFkvTXpnb3ZCSk9JVUJPRXFJdXpOMERFUjIwSVRDKzkrNXU5WXJwd0Jrd1BZRVBjK2Z1ZkpSbDgzblBYSTgwNHZKK2g2elp1V1lUZCsvZHZBek5SNHI1KytESDd2a1VhVVlicCtpN0syeXVjZDE2eHBtNWlHbXYxNTNRZlVkKy9DaGF1Z2x2V1lhZzVKRTdkOWJCbHIxQ3VKbEZxTDBQZklVSExVYU4wc2cxOGZUWDA2SDVETUQxS2ZkRXdWZWVERnV2eURqMGF5emlIc3hIeW1VcHF4UlovYXhSZEE4dVVUb0ozcXFodmtkNXY0cXRuR3ROVk9xeDByektVQUl1VXlac3EwTnY5WFYvbE41bWZQSmNOdlZPMWdjKy83ZnlDYlNycy9ibXFtQ3p6RXpJSk1HYzE3T3oxUWk4bVVZdFZIQ0l0U1o1ZUo5cVA3UEYrTlFPYnVCYmQ1RWh6bFdGWDM4UmdROVVrTnUwbFBFOU5KUmFscmtKOUplcnFmUCtoeTVOZkp4TVV4VDJSVFRMMGd0M3dtY1F2aDBENWF6eS9QQ1hSUVAwWGVVR3pUalpUNUY1RnViNE50UG0zWWQ3SmtSZXZxSjE3R1hjQS9UM1VlRHhWcVRUQ2RJQnBMQVptSjYrcmhQSDNVcWppVm0zQUFGQWFhemJwV3U0bnVmVjlnK0MrVjM3Y0wyL0RESFR5N3JCbXIvN2k5LzM0dk53TzFjMkwzN2ZqeDR1VGxmSVZsaUxlZUwwNUlxYUljVXAxWnlkQithN2EwZUFzSmhDN3ZJYjArWEx4TGtvR3VkQ0xNMnJMa1poTTkrNHE3TURmcDl5ZmEyaThBN1hsU0p0TVhkZDZvbWNWNGhTUFpJamZRODJlS1hLNVJ1Ly9lWEIzRWFsOHdtSlJuVnJ5MWRNcHB1Ky9ocTd5NzhmbnkwaDl1ZXBUaVlJOHJ6aXZBR0trcGtwMGVjcnliYWVMeG5RcmRGcWZxRUhERm51UjJZWHkzaXZ2blo0SGRuNlpiYmhRZFdNbzMyNlVDUFF4OGdMSUJhT0ZjM0NCRVdXNnNEU3g3NklGUS80ZG81M0xlNXBQclZsdzZZeHc1R2E1N3dmUHluUXdHNnlzTTNiekJObEs3MDhnd1FFRkVucnRWOXgzNTJpc0p3UFRXUUU3NDhPYUkvYjVuN3ZNL3lIUG1IL0NXcHg4M3AySi9mYjRFS3lHYVlFT09EeDJvOFdvUzc4WFBjb2gzOTEwWUtvcXNDUUJna2gwd2liVUhpdUJGLzFyMExkSlhEbVRuQm1TQkJjUTNnSmhhdVVDbVUzOUROUlY4cmh2KzlTUDBIc1YrOGpLb3hNa04vKzhad25idWF5dUFUYU5ROXdqR1RMZHUyY3RXRnA1Qk5kNEhFTTlRZ2s4a2tYNWRHRWRsZ3Nybjc5N0xxUFUxVUtmN3BIMklQUnRHbWUybjRIcGJDVGRxWnljdjBacGI4MjJpajJMUkRQSUgzUGtveFd2UTRMZkN6V1hSR2Y5Rmp0elVkcmhTT3YxZXZEUTJ3MU1xMTFCS1o3cDZBSHo0eWJ3UjZ6TC92QjB4bGZETk9VSysrN214K3hlZlRwekw5UitoNTZxNHVmbDlPbU1YUmIyTVBUYUNxSisvNzNQOWExdDdEdEVPdTY4eEE1bHNHdXgvQ3paeHB6RlVDRDNjWXROL2ZMcGZjRjJVKzBpWis5TTVML0xuRDh3TndRQjJ4MmdlWExHNnJxajV5UkRmaVN1UitPaVg1Y1U4VGthak80RllOUUpOWGNYZC9WNTREdUpZRzhFeGcrem80U0FNaWJBUkVCelFYUXk3Y21SMzRLTkxDc1JwcEREN1ZpOFRuT0ZYbVcvMzYwSGZYdkwvcTdZVjJmdkY1dHVBaDA2azBEZElOQ1NCS2N4UWVjNlViSmRaQ2wyMXl0aW5wS1JhQVZvQVBNN3k1Lzd3Q2hZZmZmZmdEbVFUekVpYjdRQlJCVk1qZDB2MmRrdHp0aEtJUGdGd21CZ2RqTGVxUnV6aVpvZFl4bncybTJzdGNsd3BsdndqcnY2S3FwbFVic2xtNnNNaTV6Q3BqNVRkejYrM0syVVltOGRqdlVSbjlLOFNUd3N4OVo2emQ2b3NxNFduZDF6ay9zVmxsTkQ0WjlkSVJOcVBjckxHSEpzTFlSSkJzYVdHdm9EUG9IZFByQUpRWHY1OXR3SVZnTE85dXFodW03cTU3T3pTbmFOc1dmY1ZTYXZjL3M1ZUx3bEcydVR5WVVtckcrL2M4cEJUTEEwckY5OGlHMVZwbjRoL0JPMTUxSGFMaG1NZkp2d2EzSTdkamNkamZVMDlOb0o3dDcvVzlSSU9CcTFMY09pS29tc2JjeE0wV3p5dnhHNnB3R2pSQU1VNG9mUmgyeGlydUZlK2dncjZ2UWxOWWpWa21FZHVLUCtrdFYxRE1nRHl4enhMWHNtSUZBRGIwZnQwelpLeVNMMDdpN3VJUWsyY21rVzFHRVpJOTNFUHpWalBiM0dUM1VzcDNjMHZUaU4rMjZPWnlYRGJBVUYrVE15M1d3OEdVMUhXaWZEckwrd2lscTJ5aWJTSzhna1FERTZxNGg5eHAzTTU5L2VZNit0WEJ1bVRRUmJmYzE1K3hTVzA4K3lKYitOMWJRSldyc0pnOE52bmVBNG5vUnRhSTlxV1J3bng4eW8xRWZSSEF0aWw1Y3hxMEZCejdPSXFTNHhOQ1NFVFNSRG5yYU50YnNLaStaZHlUelN0NVhRMjYvcC9RWWFtVU50VWt1MkF6TW1iSXFrRm1sWHN2VnpsREMxblpkN0F2TEl4ZXEwZmNQMUhsVW01TVZhSnNnVU9VYVJ4N3hHcVF1VEkwZVQvUklzR1RkaEpXVzViRC8wUjFJVGZmVnNvenFiWkwrMUxmN2Z5QzVhK21jeFFaU3dmTVpZNFRIMDYyYkFycitZODN6M0J0Tm5md2ViYUEwUy95clZtV3ZZUTk4Kys0K1NLYkNpRE5Obk5iK3E4b0hWZXNya1dLK09jaS90YWJmOEc5bENtMDl1UlJWbVRiazEvVGc3NkRWc3B1OHdEVmFZR0tHL1FBTEFVTUJaNTFONFVPY3RNWWswUDZkeGtObFJZMG5HeVp1eGdkTHZHTWMxdU1GRFQydkNPQ1V6YmRTWS9mUHEvdFNaM2dYMFg2cHJ2anZhWTZ6ZmJHMWpjL3I0bTlnKzYxZzhaU2JqL21md2NMK1NyM3M4NVg5SzNTUGl5azJjUmE0aER1RmpiSjVnNTh5a2pvbnBpTVZ1Q0N4aUJjc2M1SzBYRlp1WTM1Wmo2ZnlzZXRwdll1WDhUNmpEOGRwNVV6ek1wN0p1d3JYR0lnN2JRUTBtMXBJVnNFUHdXaC9iKzFDWHlXcnEvSkp4V1ZPbVEzMFRldTFLTHQzN0w4aHZHN0Jvdm8zMW5vOVprVmdQcjJxWEJxWkZzTmxwQ2RaZ25MclF5NnZXMFdyZUNjMkZhV3ljVnZwYjIyZ20raTRGWTlrbThEWUZPN0d3eVYrMjZzKzJWVWVzV0EweFlPNFJvNWFlWU9qdDJrbTBzRmFvd0h3Qk8rVWl5dG5zeDdDQzVRblkzTVFybjdhdE8rdFhzMkJ5SEVtTndzaG5zbHRLNWl3U2s0S1gyU3gvTDE3cjA5Z3JDN3pTR1NaQ3hpeDV4R2JKV2VSNEh5bGFzVDhmZlYrd1QxN2FaOENJR2ZvcmNzcDJPWGk0bXo1MTU0Ky9rNjJ5RVZ1ZTk0WTlrQ3NFc2R4aDRQUG5xZHpibWZVL1poTVVXSWw4ZHhwbjgvb1JyMUg5cnVmOERIYkt0OStGWnpyUDluZjh2dC8wWkFyMnp1UGE4dlVzbnJkbm83eU9iZkkwRHo1aTcxNmZzQ3V2eFZ5b1dJOUs3ZmFZblhPMHJGTm8vT3g5OUI2NzVDWDJ5TWNHTEtlQ2JmUHR1cWVGcjFxOXV6LzdZcDZ2QVM2dzVSNGlHaXQxV1R3bTVzcWdKcE1hQ2xQMjZteWlQaWlEQzFaSjZKRVcvZEpMaW1rVkJrTHczMzFDL1Jua0tCRzEyeW5NSWlWNFFaUVE1cEx1SHEvdlJ4U3pZZExQYjZrRmMwRkZDYm05eFRQMUlCaE9CTE1palk4NHMySlJkenJMWGlmRFBQTXVPelNidFlvV2lBeDlOd3UxOWpiVzdqYU1vYzA1SEUrcW4yRVVYVmpicy8zbzg0d3VacFIyTmp5ZkxOaGMrT3dXWjVSd1dLMnFaMjl4aWxaSVVSUEFnV2pCWmF4OHlRREQrNnVNUlpSZUMyYk1iOGRPYzdsL1p4Uk1QMkxXTGFlMnA4ck93NTkzaTlQSk5OVGN0c0FrVnBoQWpwKy95L0ZONWJ3Y245ZXhSSjExWHAwM0gvSVo4ZUh6bnF1MTMyM3VsdDMwSW9NTnhFYXNOb2M4aG50Z002d0ttMlZrUGZET1Q3N09QMS9YNytBeUxZSVc3b0YrUHhiMVhxZ3p3Zm1EZFJoZTZGZEoxN1FabzFSenBycUNTWW54R1l3MVFtMVN3YmdUc2o5dlVSbXJUb054eVVhRVcyNGVhUFZLZGhITWVkZjFNZVRVYlljbDAwcHRQWGlrZFRLVWtzV3paK3h1aUFXU1loNTVtdzgvL1gxWXVKYk8reVM3eG52a3VmenVORFpwbkExc1F6RHZpajF5aURUWXk4WCtvRDZHbnVHaEpET0xsRXBrMzBtaU5DYXh3VGdZbWo1RGJRKzNlejkxZ1UzWEZjeXBUUG5YZExhOEoxN1lLb2FGdVp1T3ZVRE1Ddkt6NHJhQm1VcnJaTEVKczdWd2phZ0Z0U042RFQ2amJTaXM3c01ZWHl2TXR0UFFheDlpMDAzZ3pOVXo5QWc3c2d0OEMyeE1jTUlLaHN6T2E4eVlaTE5tK0pqZTd1bjFocmdWd1ZTa2JNakxjK00rc1lUS1oyR1Roc2lmVjJZck51U0Y5Yk9acmEzTXNiOTR4Z1ozOWRuTFdKOGpEeVd4dDFkWUwxMzRJRGIzRXRJOUQzZ2xld3RNdkw1REJnYlJueWNNenowbTlzL24yYnRyWHErazRiWFhrQmNiUi91Yno2aTZ0ZjI4eGphbXlheG83VXdhMkdLWW56Ky90K3BZRENWckljZDE0Zk8xUmFtYThQWDF1TXNzandWL3hXT3p2cWt1K0dUZTVhdmc4d1h2Mmp5c1dRd240amw5d1Q3SHpzejlUb0w3NHBuL0xtZlA3cFU0aEs1K0tHeVZ1UkgzUi9jMmpkbGg3cTNJUjZnZlNOM1dlL2NuTU1WZ2wxcHVIcVZnRjJmSVExc2E5ek44S1ZwRkMxdHdXMlNCUnRidjlUWHFNUm82NVBXWHNOVnZaOVpCblFKdzFlTE1RUTJkWS9uRnpMcGdHaFRyeEhKMGR3ZjFGTE56Q0gxbkd5M201K2FzSk9NNHNTNnVHNWx4VG5QWWhuMkc3dW4zSzdQNGZHM3VSYXhkdkFObUovZEpWTnVmZDNlb1pTWEl2SXpIYklTbDRiSHp6ZG5vK0hYZENlbGRvM2pHZVJiYzhXUTBSZFEyMEJ5NTVhNGlMU0VNSytmdytUeVkxVm9HbnVqbjJCZFozMDVqeU9ITm45dHEwOWpzcW1kZUVHb0xLM1Bnb0FwVTVKbjBuUExlSjgwSjVyR243cUo4TncxU044VXRTMG94azlVMExFSmpJckFMa0dNNUJQWGRhbzlCUXNudG1GVzRpY0xqeGRuRG8zczFNc1FVbzhoVjYxbjUvakdqNXgyTjBRRG5EN2FHemQ0Qkt4NnJPUnBTaW1BTWcvWUVHSWpDSHBuMk52YjI4NEdwa29EaGpsYlN5b3hORmZKTk80bDkrN3ExNGZjNzBndzEwaVpzejJsSis5aTJ4c0JyRkhnYklxTUVMakVQSUdLV3NjQUwxNit6TW1XS0ZvNktKUlRiaDJPOXNMMHkxM2JNVGd1bjhwK2ZpSDB5dXJYZE9NTmhJOEdyRXZoT01qRDNLODRiUkgzTnlKM2JoWjJnL3g2a3hnRnNTNEdGNDM2M3U1TlN3UzlVRS9xNkZ1U2ROUFJndG9uWDd6dUgySXh6NUQ5dGNkcFJ6bkZVWGEwRTJaeE4vZTlSVFRTUE9DeXZlWmZHUzk4aEdIZ1Iyb2ZUZDRwYnRvSmFGcG1veHRQSmIxRWZJY2NjMzM4Qzl1WEFzNUpJYzIrdFpOd1ljL28zcWY2Q3Z3eTlPTHZHZGpwcEowY2VXWEQrRGFoTE16OWlaR0tlbmRVUmpEVTJpOW1ITGI0d3czMnFHQ1pzY0lQNDVKUzM4T3o3dkpSUFhvZkxmUk9uWDdQM3JUZXhmaGtIS2NXY1BEc0xFQmVXY1ZFRll5cWpPR0NTckZCUlBvbk5ZNDNhT0NjSk5UY2J6dlNmMkFUTVJwSFhER2k4bVlLYVQxYkxlTjU4SGRmSVE4cHp5MVd1MlpmUHBwdkdQYWh2Q3piK1Zsak9SZlBaQmNDd3pibHZPTnByY3Rqck12OWtkWm1qV1JFMnU1WjNYZ1BQWHNxc1R4TTFrc1pZOFVhTTJMZFRvc0FtMGREekZZcml2ZjBxVGlmdk1ySVgzQldhSWJnamFCeXlpODV4LzMzTVJoUktDbGVwVlFQV0NMZ3dqdTJqd0NieFoyRzV2RVdBODAxOFIwcU4zbDdoMUNhZjh0eUMrK1ZWNHYybG5SeDdodklEdUZSSFRkU2NWM2poRUtTNWRkeHNCNGlUdmZiclZmdkpzSUZQa3E2VjZEa1dDaDM4ekhOZUF1ajdpZmNDSEtCU2N3eEZuZVlWbTUzWE1OZGJBZDI3TFd1TDB5Z2I5RHBycHNKWXFmR1lob2JHZWdiOEcvWHY3NFFmSjFEa3o3eWthZzFkSzIveXJVbStLNjllMFR4MmpWTTNEejIwQW5iN2gydmVPU0pSU3RMUWMrY2p3WEdrSmFTWUd5N3lWS2czTWV3TitJUGVGUGc4UGFsOElFZU1TNGt3WDhyNFRrOWpubWJ2RjdpUU42QWtjdXZjcW4rQmoxZ0NKMUR5YWpFT2hzSkd6S3JZQ2M2OVdmNFcxRmFrL0JyRU9CYUpVM0tvenNuR21wc3pibEZRTGp2UDUvUDV5dUJKbFh2K1hHNGNYbGFVM3ZDejluaUxlU1hVZDhuSUh6V2JIZWc1S3BvWVZYN1VOUFN0UTh3NXRsR2Y0UXlZbW8yb3ZiZTMxYjVUM2Z5S2lDT1piME5iYk82M3NWYmpvNit3TGRMdm1TdmcvcGplaEw4MERUeXlycmRONytWTXhncWJ6Q1l4OVQ5Mlh4eDNVK0poeDIvV01BbTlmYjFpc2theVFEdXFwYk5hcDdrbm9MeFg1MjgrOVIzQS9UVGNxK3daeWo3cTIyZVN5aEViS0VZTnV2eWN2OTQ4UDJUWEphN2xYT1BUZW1VdllXQTZxNmpsZ0E1RjZBdk9HNlpsSWV4bWFCcGlYdnNReVBob1VjdTlmVDQzZTZGNXhPR2FaMlo5aElxdEFyeDFKUWMrcXNHaHZydUpZSzdkSWpRdWxjdUR3YTVSWDE3MWIzUGtPV3AxdnU2UGlOT0F2OEFCN1AxMXVWWGwrK09qdkNTRC9pblUreURmU3FDbjJISkVieTZSbWcvbU5Ram1MMFJ0VlgvbCtnRWJtbnVJT0VreTltMmF1N3dHdm51NGJtMzQvZlpZUDRIdHVYajVBbnlxeGJPdzJONDBmaUZQcGova1pyR25mSk9zcWU5anp6MUlyUE5tWUlEV3d6ejI5bEwxZXRmWEYxRnF6Q1hPdzJiUWM3YXgxcGIvdkZIc2sxdmJEYWpaWDFXYk5BMUY5TFlLMVQ0RFBSUjJvbEw3RmJGN3BmNjFsckdWbFhyUExrNmZ0aWdsNjBJSnQ2OXZvNWF6aUZMM01OVGFXNmpSL25mV21FbTFsbi9WdS9RVEJYbHRwcGwwb3JBNUVUMFgxM2FlVDM2TCtnaEpKV0N1T0duTUF0K3VWeVg4RDYzWElWSFBmNzNHZGdMZVk0VkV2YnFzMnlVNExYREl3Q0dOVGE1bVA5TVZySFYrU2VlR2hRMldqMCtrTUoyZ2NqajZkdXNheG1rZDRKcTlQejd0bjFUaW9KaHBFR3hGYlpURmhVVmNWT0dFa01LQnJQQk1iNFVtS1htSDMrOS9UNSsxL1J6NGdNcmEyVEx3RVp1YmFOTGZsMXhITE9yNVY4WE1lNElXenMvWUg3SFlwZzkxb0NUdW50U1RmUnZtbkl0NWFMSFhwR0llWjh2d0R4MWxZQ1piYkk3V2c3NnR3cXk4L3pTTlVuY2Uray9iUUROZVEzUHlYOW9UaHByK05YV25weEQyMWp0S3RJTHZtdTFQaGdXa2NVaGZiMVFqa3JVUlJXMytxbm9relA5cXlIdFBhZFpRU3U3dWhEN0xESGx1UnVOdi9oMHBiRUxvdFYrYjVHNE5ubHZ3Y1gvN0UvQlFrUVp4Y2hab1YrMm41NktYTU5hM1VlcUFidFhSbWVjelRUUS9LZCtMcXlFSnRkeEJ0OUtyMHZiYlFGdnpYbXFjWTYyOXVFVXY5VGYwVzZEbTgrTlBxbHVYdGZ4cmE5Y3JsQkpRQVJkNUhYcURBZEpCbjVGelNITGVDeHF6R1hMNVFJbWQ0M3dyNVBBMjVtbjBmZ0d6Ti9UcjZzVlg1VmFGVHNZMWNZbGJhcStBenl6MUplNnFmT1ZDSjBrNzZoMUk5VGJoKzNtbHg4RG5WV0lTcFpNcTkveHQ0dzA1OVdXR3NhOXF3cDVWWHlaMWZML1M5ZFZhcmpOVFhRR2VOWTJhMVZndjZWWndiYndRYW1QdHhRa1d5M0s0cmF6RWdnWFBkOGoxQU9JKzFJUFlMR1NCdDZEbmtObTlPRFV5cUdGNm95T3RRSWJydDFmMFRMMk1PYWRXVHp4anJNdm9GWlE5UDlnNzFMZUtYa2VLVzI2R3VuZlRFYzFQMk94RGU5QUh6dnkxMEt6REh2Qmp2Z2FhdTJPY2lGQ0Qza1kxWElpU1hNQk5adjErSzVlM2VOKzF2YVhHdGtyK21ZL2UvM096UHN2a2FPK1VjNlNSQnFyMW5GTm12eGIrbmZmL2t4TnV4SXY4TDAxNEhqblhML2lmNnpEYzVmZmYraS9SRTZHZldZUEdKdktZamlCOUozRmE1KzhyZFJDbyticnJ1UHZIK0tsNTRLa0owcTcyL2IzSzk2czRnQVJtT2VsNnBSMlYxd1EzZ1JjVGlOSFNmWHRnOW1UaXZkZlFkRi9Ed3U2QlJ2U0I4MlBPR1NiWlhpUFB5S084amxQb3Q2NHJpUmJXTnJxcTFpTjZsbnl0UGF2Z2pTaldrUEd3RTl5M0NhK2hDMDNnZzF3Zmdmb0QrMWM1UndCWXJ6eVdxYmszcmk5MER2R1Y1MUptbm5mUTFaOXd5MWJldzZFYyt6aldXeEQ3RWJRbWFWNVF6RGF6T1UvNER0T1Rud2FMT2ZXTFcyb0hJcHFMZDQvc1hJSk1CL3BhdzVsdXhkekhSYm11Z3Zac1Y0S2Z1Y0M1Nk50SUk2QWJCaGlOdnBzRDNscHdjM2tPNTNDMlg1R3ZGL1ZadXJZeTlkVGZ0T2M1cDRkankvcTNzem5rMit2VXZOdjRNREJzRXJRc0Vzdk5HdER6dzY1VGNEQ05ZRzRCK0hkNUxNTmltSUludS9EYmZ3Ym1TQjdIVXVST25nTThKQTNuRGNjQ2g0VjZqTisrd0F2MGptcWlMTDhyODcxdHRUNWRzM2VFRm9pWXRYdUxSeTM2cGFCaFF1OGp1d2x1Z3A0MzAxamgxSjA3bGI1Vjh6VUM3VVdDZXRWZWg5NUNrSzlaSkRMM1NRQVlPS3Q5UEF1Mms4QndYWXFmSFlKTnFCMXlEdHRQNFhCLzkva0tQZlNLelN4N2Z4UHhMak5jWHpjdDhUaiswNVR6OGpCZFJNQi8xL0VSTnNHZmlENzY1TnRWUE9BOStHNEZNMU91QjNBRUE4WkRyK1RVd0RlMENyUkpMUzlzcFFhWDA3aHkrRGsxYXBnbEQ2L250SDhXMytjYWd5TDNaTDFlMGVmdnRtRm03TE9lSVpURUsxOXZpNXZmbHl6V2tkVXUyaEl6eEFyZkM2UjI1bVE0NW1zaXlTY2p3KzMrVzNtYXRTU1B2ZmF2dnpVbjV2ZHdrZVByYXYwUWV4a3QzQ3hVU2g5S1l6dWF1MkNUVkdyV2hUWW96YXMzZ0gvdU8wdVk4KzNIMUk1QTN3c0RqdzM3LzJjYTl3czl3ZUozaXBrY3FJRWRZYm80SGhWN1RHZWd2cStvNnhXL3p1dExwSmhoQWx5MzVwSXcxeE8wZ1BxNzBJTVJ1ZGtNdDV6bEY0YndDMFA0aFNIOHdoQitZUWkvTUlSZkdNSXZET0VYaHZBTFEvaUZJZnpDRUg1aENMOHdoRjhZd2k4TTRSZUc4QXREK0lVaC9NSVEvc2RpQ0JrbXBxRVdJY1BSQ0I3SWsvT3dqV1lWbmd4UlYrUWNmRkhmMnFJV3pmMmZidFFycGZleTBZTldQZi9XKzg5UmZKZlhxdUh2UnFGcEhCZ0hCZXpoV2NHTHdOWXI0NSt6a1c4ZkFpK3U0MGRZZ1Q0dmpTZTE5dnBsWE9velJ0UjNhKzVoMExQV1dMTi9BY1lEN3NQTlF1cG4rODd5NVhML1ZFSzdRQ2w0TDJ2MlZkRlhyL25jVTFqRFlUa2M2OCtoUnVwKzd3R3dWTHZMOSs0eWJwaDIzZSs5ZU8zWG1zLzBrQWNjQWpmcHpjU21jUWlWVWd2cmh2dVo3YitHL1I3eGppZXdweXI5NEQ3TnRXd2l0RTNndnZPNzZaaWZTK1NwdTdnL2wrVFQ1Yml2bE9RUjQrSit4VnI3TmZUMmwrdXk4bHdiOU44VDNKQm53MlVjUG05NEl6aTNUOVhQYmsrNHhSWlJ6bnk0TE1jSmNOUUlURWdkbDNLekhwTDRqV3ZpbFc0VnIvQU9Ga1pjKythNU52S3RITGNHVi9GK0FpYVI4VWtTN092S1M1WDdyYWdsaU5qcTVqMm1QeWhtbGRNOVlQR0JUSjFCbWRiZW82Um1GWTM3c0xaWHNkY1lnK1NKNzFWcVVDcm93NzEvRGdWL0wrc1RlNlF1NXpqQmQzMEt6a2c4Zzh2dnU0d0pDbHVEVnBqNjhoWTV4S0NOenpXa0RQUWdVYi8zUTk5WkR2cjJGbnNUVm90STRYZGVNZU1vT3d5N3VzQjdGdTloMEFmZUxUSXdTYTFXUnlOZWZORDJjSk9vNWVheVhHeS9FODhpcTRGMDVsMytDQUIzVU96RkxEakdJWXpjdVFTSDgzWDErVzFzR212T2RYOGR6c3M0dXNZVStja3I3cnZ6U2d3T01XUXhrOFAxVmFPMHM1WHF3M0x1ZWRCcEhOODFmTytTdmVzcmFqZURMdU51YmJSMmplc2QxM0FveXVaOVRKY1hlY1locHZhOVY4dXpMNDNGaXMyT0VuajdMbUFsZHJYM1VGMUhPYjJlV3Qvd08vWFFaZkRGK2l2VzFCM1cyZ1F2bkFaNkxJRG4yT0tVYTBPWDlZaFN3N0Rua01qY2IxOUFZOGs1M0ZESDhLRzhaeGFUOHpyaUxqTDNLNW9UT3J4MmdUMDN1elJUSW0vckpURVA3OXdyZkkvaFFNWjBUek04ZEtFeENGenJnZWN3UEdiZjJRb3Q3b3Vha1dYTmY0dGFUOW1nUjFqTnpleHNRdDlSb0FidUJkTko2aWFSVnRTOE01d1hIUDF6d0NTTzcyNm5IV2JhZWNCd1VvMTEzMFl0SytHYUxYU2RscmdWVGJHR0ZNUTBPRjZqMURpRVhYV050YzZPelZuYVc3eGdlR1lKZTdnTW1QMm5NYzJjejNxc21HNnV2bzBXb0J1M2haa200UHZlRTRhSjdxd3hlMGZ3Zlp4KzUvcUk5WDM5eU96VThpMmYyTnpEazZRT241UWZnSDBvZzJNOTlVbFB1ZVJNcGxTZEcvbG9KVk5yZWgrVFVIeTNtcHNuMFlKeHVoZDdtOWZNaEkwS1VxWjlJNEVib21lTzRjNDRIZ3VmMVlhNktrY0JIa3k2WCt2ODNUdTkvaVQwOWt4cjhMaVhWZGlRa0drSTdxSzBNOE9tdXhsVzlEZnFuNzAzRGRpWmc5OWdXb2d3UTVFUHUzb2UrRXlmZ09idGVLWm5zRWVnTGxDY0NmcTdnTDJweFhJMDBxdGhPblUvcGpmVTFFeU5UYTNkYmxpL0RqeW4vZVB2UE4vMEhueTdIai83M2h3STN6L0lUM2FZdnZNRjEvUVJITjJudmpYdGlMbE5hYTFRU1Y1aGhxOHdaWHBPNzg0d1Y3OWZzUkhReTZub1BuQU9hL0Y1WGp1UTBoVXFPSmFOUXlXK3lPUnRxbngrMTJ6dDZEa2tHVklrTUJ2djdBR3M3Y0V1UGJkYzViVHZYOFlNSWg5aStvR2dzOXEzRmVUZjErZkVHbkQwdm1NM2puUWcyQXprd3QwRXFadXp2TkxkSWFaTER6NzBsclpGYnJaREFWc01kYVh6TWZ5RzZ6aGYwdHZNTHVQQmxkcFlRcTRuSlljMStVZ2VRWDBETWduc25iTXhjaTJlNXIyWi9mSzZsWGp1UVBjcitLSSt6UHJTZlpGQlh0SFNtVzV4Y2E1dE5WcFlOZnF0VExPenJKK1J3NkJuak1hc2Q4TjF6bStTSDBCdHplMWJDVjdZSzNoR0lxTVpjTjNNTk15SkcwNGVlTzFEQ0RvNDdVbDRYS3ZoZlhabUMvbDZiWEhxckFRdU1FcU5MTkxZK2xlNFJVRGpvZUFsb2ZsSXFWZFVIMU1abk5kRVMvaGN1a1dPY0FCOU4wT21tK00rS2VLT3loNVlCbDU3UWUzcm9LdGJKVzZIQ0MyVFh6anR0UEJzeCtZa1FhTUdkSlhCam5BKzlsWm91Z0pyckU5Njh5bEtDY0VtOEQ4a09JMkYza2dTYURhSitrNFNwSHZTSUZhWHh3czB5cDNrK21KWDd4ZlBQZkI2TE5mTFRsUU1jd0xnMTJFTkt2ZEFZNUI1Nk5rSjZHbm05RGZwMmR4VEh6akQxR2Z3dWFUcUhwS28zVTRZWGtOTlhzWXdqMDFqUzlISEVQRjBRLzNycDl3K0JIYzNqTm0zd1FMbVBRbnF4WVRHdzNKYVZWZStsek82d0ZBcm8vOXByTDRDWjZmYjN0RDNBTGo2TVQwbjFjL3pPT1h0T1lkWkNxYVhDMWo4T2ZXeFV0cWRQUVM5SnFhMzFYNUY0eDNFQjhOVXBmWVo1Z2FHNmRFYXNaeEU2QWViKy9iZ29VZnppVmtzN3EzYkZockYyWkZmVVRkMy9yaDlidTNodWovR3UvZWVEM1F6QVh1cUJZeVR2NzdQMUdJOUJJc0lueEtiMzA5OUNyT0JaaldPNURnakNVMmhwdlZVN0pFczlGUVZQeStuVC9kL1JKNGdvK1dlaTF5aXlCOFhSVTY2aUZKalE5Y2c5SjZtb2VjUXZIQUFId1o3S25YNHpGZDdVZUNRUkY1Q2ZYNlJpN1RuekwrVmZXY2FxNVorVDJJZkczcU9OVWNOTk5BMW9uSEFJVExkMTlCRHF5QS8rZzIydGpUbjhZdzIwL1FtTlBZZ0wzMjZUNkJPVk9qSE0wMWNsUVJlZTRYVEdIUThvZ0tUaGxiSTI4K0g5YmhCaG9mV0VzSjdWc3lYcGNZNmhqNGc2RjdRZXp6UU5XVGNDYjBwYXJrSnRiMng2ZEo3b241T3lqZWpNYi8vc1g0SXpZNEtmakdkMEhmMlFPTlYzTE1CQ3lGeUVIbWJ6cDZYMjNiQUNkUHJjcXhFUTV2ZTJ6M1ZZVnBOZFlYbmU0TFRXQWtmbHRPbm1yMGFVWnRENDQ3WDVkUW5HMzNvcnBLaHY0b2ZEZkgveTkzd21mdzFmRmpGaitUNDcvengvSi9XL1Exek54NWJOYTRKZ2I2aG8vSTl6UEd2cFEwZHNqbGdzRmN1MUl0MlV5YzExcEUyV1FNK2luRXkxTDBMQ1h3VXpXL3VaK3czQnJVOWw4RWNKY0J6Vk4vemNYRzZ5WEFyem03T0M5ZDRyU0YyWTNuc1VZeEtNcGp2OU56MVNBUE1HL09STXozRjJ2Y00rVWtDR2tEajlpdldsTzFJTXpiSTJ6OEVmcjNQd0o1eDkyeTZHV281eXgreis4UFRjMURIbVpIRWZXb1Q3cjROakx1bHAvVTJMNi8zbXgrdXN2UnlWZXhmdXAvTC8zLyt2dlM3YlJ5TTFXOVBYYVh0anhNODlJcnYvYnR5amRYUGZQN3ZZVDcvNTJNM3dhT3hHaGJmY2RlYm96L243Zmh4TnYrbnAvUTJYbHArLzJablJxNXZ1R0YxSG1kU2pVbmR5M1dYVFNYbXZaVExDOTkwNlRNaXJybjBHZGlMRjdCc1VqMUVxUm5EYy9OcW5wcEVYZlVYOHNsWiszUDVQbXRuVlRiQnUvVWhmUmt5ckdSYnZzZVlyQURmc1ppWGMwVW5HbWlNNDJuQTYwdFdFbWpyOWNCc2sxaHpnY09TOFNTY2YyOWowSm5hdHdLZjRjZ0RiYS9TK3pqbVEwcEk0TzJWc0QrL09FOTlSUi96WFMxYjFzc1V2Vk1hcjFjMDN3QXJ3N2lEa0hrcDUyckF2MmdhdTZoSGdKZXVlWitpL0s2b1BRUitwVVpUdVhlcjlUU056SDFTaTg5dmxEY2J1OGlRMWUxN3B3Ymw2N3NLenI3Z3dReE8vaDdQOUFlR3MyKzNBMDlkMzdJT1h0UWxlbGE3K2ZxTG1vblRyZko0eHI1Tlk4bFdhSDZ2ekVpNjh6ZVlmd2x1Z0xCdmJXTXZYbFpxS3V1QjJja0hwcnVPQ2kyMU12N0RxYkVRdmFPNHE3ZWl0S013UEhqOWZBWGtZL2xOZTlLZ3QzalZ1b0tXZEZGUEUzTVdWYTdjQXV0d2Ewd1pNc2tDK2JieVNmT0pPZktDVDVxcmJxQ2gyUngvS292NUZQWDFWREtPck9YZll6eW1SaDczWkhqSDN1V25UYUtGY3daUEJ6RWw3TGZoZ2lUWTI5MHkvbVgzL1JFYnllNjlvbTlhM0g5bDV1anRNOUNjQTV2a2wwUTlocCt0ZG5HOVlWZGZjWXdHelIyMmc3NU5HQ2MxNDlNTSs0NFNNZHpSYTJnUzdiWTRGbWVGYVB4ZzZDdWN0dXYzMmp1Y3VxRVhrNmpsakVLdm5iMHpqd3IxaDJISzF5dmx2OWN0YTNXeS9rVnF2dFQ4V0IzVDBkd00rVlpTcWJlZDRwQXYxQ1doOXYvWVhOdTJtWDF0V205cmhxVXA1Z3VsK0tuZitwTGo3Nytaalh6NzNJTGY2NXJuLzZUK3hJWkVmZWNCOEFKWDRMdkdtcnVMZS9ZNjhNam1EYjhJNDR3UlhJdEs0Qk9Db0o5bUZYR0VWSnpDT0dXTEdja29aYjBtZG0zQXg5QzEvVEdhcU1aUDE3YTgrWVRoOE1ydnd1ZGxac0Vqalh5cnRUblNIQU5OWjNXYmNKZmNnbHNBOHQvNVMyUHM0LzFpd25yYzc4empINzhyaHE4bzhxeHZkTzBpaVRnR2EvczE5S05NdE1MMERKbUZoZ0xnS3NkcFp4YmxITk5pdWdyeVJwbTF1NkZ0N1ZzRXB3Nkp5UFgrVmFaUE5PRjdzNXFUSUJPNFpOUFFLL0xWUEdZOGJiT1g4UW5QQ1Bqd0ViWFZvR0dOdlI3blVFSUo3cnZBN1JhbEU0Wko2TjVOUjhkendiK1FCeHdrc0tiUndsM1g0cUZwWHVQWk9XN1pCOEIwdEt3RThtckFlS3lTK3JOenpISHdkQmc4M2c2TFhubTJhL0JUNWJwa3NhZk9hTXp5SnE5YVBQRisrdjJlNDAwejVDTVpyQ3FOaFRLa01Rd2o3MVV6M28zVUJUejYzK29MKzlZV20zdVlqWFBONzFkZ3RrU2RaalBCZVVWM29tb0xDdjVvd0RObmJGMDVmN1VFTjNqb0JkT3d3R3hWNmlnRmIzTlJLOHFhWVdQcjVqV2FZV01qcmFOR3FVMnVtTEY2eGkwM0R6UTQ5emw5RjBWTUJuMDRONnR5RmduOEVEMi9lS1o3ckg5bEE0OTQzVjZTNXVDNmRFNkl3Tmx3N0VIQjh3NjE4d2VzdGRQUWkrMUE4S1pLOFFIMVRuMTlVdTNOc2JOWEgzYzJ6Y3Zwbm1heC9VZ3F2NzFlRTRIOTUvQTZ3TUFrYytTMWxkQkRxM0orQ1RCVDBLdXVjcTVYMXdWd1F0eC9WM0R2YjJaSHhSNkIzS2ZMN0EzeWsxWFVHbVVjQjFDK044blpxRUVsaDZQeEl6dURTUkpwMHpYRDJkdEx4clVKMko0WjR2TTJiQWJDSWFEWk10WVhNV0JYM01KWFNmRlJYMU83b1B0ZEl4bVNtdUY3Zi9hUm55MXhQb2NoOUlpTGZQa1grM01uTFdyOFhUMlIyMGYzMDRIQmZiVmFuQ2Q0cnpKY2VzMTRNZ3YreTBidmV6ZytPc3R5OTlTNGR0V00rLzBhRHNjQ00vaDg5VDU0amt2dVYrQ3hLUG0waXZlZTRWeGZZNjBOT1U0b2c5ay93U1NYdHY2VDNuOVJXeDVKMml0bDZwZzBOblFJdXYra005cGdobEFHcHl1UDE3MWl6cThwSCtndE9DWkZQSC9GM0hhQmF5bG4rVmlkYWxIa0NDV0d0bEt6a0sxVnlmRFZ2NWV2Y2h4Y0hxZVRUZXkxT1FaVXBYblBHdldmdm5IcytxVjRuOGNGZHNVKzZjM3hGOEwrS3ZZV3AyaUZGRFVCSHJNcXIwL3YrTis0WDE1aWJUK1htVFVROHhjd1YxUHhlVkcrQXo0ZzNMTG05VGhjZVk3YnB2d1BUWGdOYjhGdEszQlFqbVEvNVB3N0sycXNKM2x6c2JjRlIyQ094dm9hZVVnWndMekNEZXZLNHJlWWZrRGozTWtWYThGdzJtWHVCRDJ6dGxhTjY4V01mc2k0TVVVOEtJSDVKSnhmazJuZG9kVE5nY2VQOWFYWEwrUGRGS2V1Um4xV3BMbXZVZW9xYk1hbGQ3TTkyVngvay8wbjFtZkM4NnBDYTY1OHh5bGZHNXBUL2tMK1hNeXBjTDJxRWVoMXdWeENTaGJQbnJFYnp2VEpjWHlzcWhISHRzRzU5MGJUbDlRZ2VFRnRrTExoTmZITlQ5NmYvemxyemFhUGdVek1BVGhBYkJvejVPMEo2dXJmQXMvTjRyNmw0bkY3aGZNTzEwdFF2dlBmK0o4Zk9jd3JUamsyZjhyZmRjcDVWZ0hqeW1wakZtRTRTNWdybHVDemFhakY4eFUzL3lmR3pTZVl6SUg2SktsOWhEMlNWWEJzKzArTTA3Zk1SclJyK0s4dTdyMmZ4VFc2dW9LMVBmU3VFSnV0M1pTNnZzVytvN2t3dFIxWncrZVMxRllvdU5KeXBMbkt4RFNVOFBwbms4QndsemhlMW05eFJvSHZMSVV1R0RJN1NteFc0eEI5Ui85OU9JUDVISnJick1VWlJmNTh3V3J0YlFWNWJUNjNZeHdpalN4d1d1VDFrTHRFOUxsWVB5WXA5bkRPWmczbzJaVGxsV2ZQTGV3YmpVc1lweWk3Ym5IUGM2elphaDBYeEFtK09IbnBWZkRGei9lNWZmOTVkUWNSNTR3MXQvMURzcjV4clo4OHNvbktobFJ4UTZIbXRpc2NGT3R5RFJudWlkVlFIWUpTUThYOVVjWXg1Y3lYK2hCZlFhd0w4K1ZhWnhPWndCODQ5U2FHL2N6T3p1TkU2Zng0OTkzSTE1VlVuTzVKMUhxYXV0VnpVdkpHWnA5dDQ3N3kxay9LVzVXQ1MvNVQrbWdpUm53V2ZQZmRJMzJldERnWHVVNXprNkpITGM3bmNLWS9nWjBjVitaQUdLOVlkaTQvWlBnN04wRkMzK3NrNTZpdnJZdlpXT0JDT1loWWxmMHUwLzFGbmcwODI2ajcrK2VsZVcveEV1NTVKWEN1d0pGMm5qZFBEbzhGdHBuMzFtZjM2dE5uNEtSbDlxNjUyZ2FMYy9GeHMvM0orOVJIdUFoUnU0OXAzcThGVStRWnIyRlhmOFRhWUQzbzI0SzNadmJDYmNCd3B1dEhmZkRlYWh2TUNrMWp1RGJqeTBVS3l4YzRuNm1vMlluOXliUVdIcy96YVFBZmhJcG5lb0kwWTRWbmhWN3lLcTcwTDIrSWszN0VtaldPdmJzM2ZLWFJ3dVdZYUQ0alhuQlAwV2UveVZ6M25ISGcxdHZ0dDdnZnJ1djZyaDdCQk40NXgvc1V2ekV3alRSbU9pNFNkcUY4MTdmRmkvSHJHdGZOcnpzcHlVTGZYcnBzSHB2YTErcE1OdDIvbGRpQVBuTW5INWpBZDFOdnZ5cTRBS2F2cHRaeWV6ZkVTd0xtMy9HVDFSVzhHay9GZDdzbGoxV2xWOGY0cW1aTVYxbndaUTI5L1JhM2RLbWNCL2FNNmQ2RmNGN1p2UTcvZEs2Y3orR3BnWDJFVW1PRml6MVU5QklsZFBDYmNzMWFLcDVmZ2YwekxFSnRsQ1EvRGRqNlNHalVkU1hqZyt1eGtwK0RGYVMrNFlyM0xleDdNQzU2N09VYWdUMlBtZFpEMzFXaS9HN3FGbjlQMzNkYmd2UEtXQVFleVk1MUtZcTZjSzNmdW5iV00xbzRFeG5lNUxkN3gxWUMzMUl1MlZHR2NiRno1QUZuenQvUFM4Um01cHZqUTlQT2JNTG43Y3R6QXZPdUJRODcvVXp0M3ZiYUtuNnVudzF3TldNRjNCYjFIS0RqMkd0bkVqbmVabURZYXRUU0FROVkxLzlrTlQrT1NhelhoVFlEajZ4cis3RHluUEZTY3hSU0hFYnNuZjN4SEVZUVMvY0VmNWZEWnJuT1Bmc1p2ejd5OVIwMkNVRnZaNFBteU5mWHVBVzRaVDdMY0NhT2thMnRDN3QwbWRkZlhoYzdkZE1mdDlFYmtOTzBrYnllUkk2NWdUN1VkSG4xL2lxNGI1NmwzM2VoVXlMcW9ERDNDWHlNazdYZ3pobjZGZTZjdnExaVQwMmlzL3lSTXUrcUtmZE1zeHp6K1J6WFRMbVAzM0RLb0hLdXVkRFlZdnl5aktkRDlNZllYQ2Y0cU5mWXQzS28vNVorZGdVekRSN29FNVBJZHhQY3Y1QmZlcTVDMXpVMmU5UWZWMlpQenB3cFdUMDBLWXl3dmtQQWZkUmVUR2djYzFaUHI5bmFUMHczUTlUZnFCQ3IwSmh2RmJVY3NlNjgzdUVjVG5oOHVKMXBid2ZtZm92VG1JQldrTmVlMHpNNDdBcitmN1NLRnJiQzNvWGI1ajNzU2s3WnlZSmlUclBFdzE2YXR5L25qVWtWbC8rdlFSOTY1NnpteitwUmdNRUg3UWw0eCsyNW1MZGc2Mnk4bnJXRlYzREdQZk56UGtuZHROVEJOckpLZjZiUUNxck1KMVYxT3MvSFNBMzZubEw5emtiek5WSnpoVTNzdlZUdERwN2pJcy9oWlY3MVA4Vy9NMTBvK2JQNlJ2T0h4Z1dwKy9yaTJXczAxbmRjendyeWRLaHptUTYxUDZjYVFHZlhSV2dERmZyNWJKNEw2clE0dFZmNHJFYXBsSitnK1hBbXphTmc2T3VBMnVzcVAzSS9aaGhDR3ROd0xqNGVjKytRUjIwOTV3YmlzK2xEaGs4NC83eGV1ejB3M1R4S08zbUpwV0g2Q3BjME4yVHJjSUhuYktQK3FKbGVXVzAvVE5lUjJkbUpIa0JaNTYvazV2MVZRbjFadEhBM3c1UnNoNW94eHkxZEFVN0V0S01JM29ham1ZVStXMitlbTIyeHI2dXNoeHF2WW5PYURYbzJ6ZE1acnh2TlE3cVYrbWt0VDVpaEJJd25uZHU0ZG9ZaEJxZitjVWYzM1N2bm0rZjVMUFJWRTZZaDJON0doY1p4VlUrWDR6ekhYS3RLeHVjMnRFZDBuNDA5dFpiZlVJWmZndUUzd0FjQ2x5UDJqRVZGYjY0eXExK3BGOVRxU01POVpZenIxbDdGWmlkL0dUTk1qdmkzMkRRV2c3NU5zRW45eks2WU02RzJndmxENVRZYWZlSjkxUGlnczF3UXh4ak9lZWlobEs0VlR1MFNBL1UyYnlsaWtCdnFjMUc3ZVoyV2I4K1lJNGhkanVLa0RQbFJaWjVsSjNvaVNaVHIvd0pmMXQxeFBLWWloeCtabFR6RTRyME11aGJnajRZYStMNlpCQWZhSjJCV29WNEZ0Z1o1VitteE10dkdlZ3A1Y2JaaHBzT2haM1U5TURzdG1tTmcwejFFK1pzWVZBcXpGdlgxOVl0WGNyRHlQQUIweklHWE1YVnppZldUeGdiKzlwandRN05DTURlOXdxbnNyTkNWdUM3WnV2MEhNU3B5TWVWUi9RaHdlNUtmbGNNeE5NYVRONTJYdmhHZW9mQXA3dUVhN1Y5TFlUN3Z0Q2NNL3NrMFhwbStDN3Yrc0t1VGdPcytEUG9iV1BQaHZUUWVjSDNjbTlyeDJibmRORFk3SGRaWE1RNG5Odkhid095c1VmZGhscXdHVTV5NnJjSHNibkhGdWdMT0hXb1NZMVVWM0g5RGozRUpSWWNsNjVtTzZtS2l6aHptNHE2emszSVl1WjY2UlF3emZ1cVR5SXRKRHB3bitXMGVyNVVjbTdIUCtpMm9lemNkUSt4QVA2ZHZVWmZhZUpXKzEvOC9lMi9XblRqU3BRdi9sN3J0WHYxcU1GbXBYdXU3c0Vna2tFR1pDS1BwNWl5RlpDTkF3blFDQW5IVytlL2ZpaDBSR2pDZ0VNWlo5VmJuVlZVYTBCRERqajA4KzNtRTBtK0RlWTNyR2twajBydmFIODJRYkhOcGg1RjZmby9XbWcwUitGbWRLQTRjRGl3NE4zL0IrUndha2l5cUIxN2E0WkQ0b21mR3JPaGhsSkZzYjNqN2gwN0dsZWY4NE9kRnE5WE1rZ1RwRnZmM1A5cjNPZWlxT3ZVVnFyNGNZQytyL0ovc3VkNnR0ekp1T3lMWndEN0VadEEzUlUrYXpUeU8zdjFxTHh6cEFiSVM1S29icUJldUlFYmNWVFZqUW5Fckk5bjQ2YnRHTkV3cGwxeE9lOTdoV2UxMU9DOHdVKzk3U2lGMktuSlg1R3dtN3dsY2hjTlppNTVUYmwvaUk5ampHM0J5ZCs2TmFhdVo4K0gzYllVZi80QXZJNG5ycU04WE4xeU9IeW82YUVXT3B5TWlQT1lFZjhGOGNXWjM0akNkdGxrejBDTU5YQ3BVVTh5ZkYvM09WVncwNVpDRVhvNE9xV1hTODIzUE8xOWdpMGtkZ25EcHhWNEsyRVhDYThNLzd5MjF2ajZnOWRpYXI2MGQ3cFZmODdFdHo5dHQrL28rKzFuTmZVZkVNZFB5RnA5eG10cGJKUHVBQzZyaENFditCd0VWV0RQczl5VkZqWWZYOXdic3lBUmlaaFZpZTQ0ejk5M1l1TURuQVhXdW9WdndVbStMTTNaTzhMZzh1WlRHR0lDSC8vRzk3ekpHdXJZanZIZFYrK0Vua1c2K0FZYVNmSGJWaDJvVkw5YnlpUjJlbUNIMmRhcUJrR3FiYVhzZWk5Wm5RTXMrM2pqc3F3NVhyZmlXNXptZHMvdGZuNlArZmhIM1dmU2E0ck1nMEh1NStleDllWGpycGhYdFpNWW5Hb2VwK1JhNGZtTElvNWxIdEdidnJqblBteCs0aFkvVEo3aml6NHU5Tk9pZFNFS2l2d0JqV3VWUEhKUjVYeUdvNjFORG5ZVHlubXg4dDZ5MzRyMkNiVExrLy9ycTVtVlN5VitsSGNCeGxIMU10dVE3RHlXSFE5K0srZnJ0UUhPVjJlUmpBQm9xZnd0T21sdDY3Ymc1WTIrOHZzUnZLMzVSRDg0VjNNbk52a1hmWFB0U0o0NzZkczZ6SDg5Z0FzdmZUMnI4V2NmSU9RaGs3ZnRKbUNacE5TL0x6Wk5LM29ueEJFRVBES2xkMlR1YUo0NGhqMURWeGVsYmVRUzZMR3FHOUdUeE1sRVhlTTJIcXhHZmhqSGx3RzQ2VDIvdFRmYWREdlo3Rjd4NXk3T1k5dklhNTdrTWRXVVRPR1lIMXN6S1BwTGFtaTN6OXpCcXVTZkY2d2kwYTRFZmdPRm1Oa2d5R2ZkcTBmZUd4L1ZsUWpqN290VE9hZjdyVTN0U0E5YzhSbzZkMzl5ZjJFdU9vV3lEL2c5YnQ4K3ltcUJsMHNQeERmMk1ZdU8zeVlzRDc4b2RrOUUrMC93eithRWFzV1N0c0dYMkF6NXZRUE93SDcyeE02amNxeVgzM3dmbXVJME4zdnF1OVlhazIvZkpzMk1MZ2E2UTNuM2R6R0JPNXVKUDMxMXVLbk1LUEF2NG5JdFNlK2R4bm90VnpZYWcwRFJMMGtKM252cFJwRTVNYkNBUEh2NUROUkc2NW03ZUU4U2UxL1pFSU5rZDdBdUN6ellwYTFmTXhneTdmRno2cFcwRlh5SWxlbjdUVlpnWEhDakNDOUd2S2ZkaW92YW5YZUJoeXdlOXBQZVpZMWRaMHpldk43dTh4cWxkanVsWlMvT1BoWSs0UjlKaDdjbkxGamsrUTRSOFAvSG5qb0VUQWFjM2lRbVozWjUrbnUxdDdiZVVhLy9lZmNHRXgzcDZpNi8vSE9uYWh2a3NSYjl0Z2VlSTFuanRFTjhCY0tLRmhoajQvbW5DeHlsR09GUGpnVzdHbmhRVExnQm1GMGlmREJlSGF2dDVhdU8vM3FCZnhlRmZrcDQ2TFE4YSs2MXVxRTMwQU1jVWgybkM5UDdnWG42cHk3L3hLTmM5OWVWcTNOcStidStScm5UdzU0Q2xMcmtvZ1IrUGNBc0JaekZlSTNFRms0VDlBUllyeXg3dHlVYTVPbStxQzNvTXIwLzRqQ0VXSkJpc0dQUWlXZjhyd1VDUjJpUFJ1elVTMk91cHVNRm45UjN4TUhVc3p2SEczRUtLOTdlOUEvN1hvaFpKOFh5MDdrUDdvektxenhJRC96Q1BQU0IxZmlsd2JCbnF3ZzdVbVBKUUx2TFpXeVJqWDkvRWV6S0xBR3MwWm5GQUZuTGtBN2s1WlJ2ZmYxclJTL0pCVXhLbEllTjBndjRhenpYV29jU2pUVnY2Rm96ZjZrVFRzdWk3cHhqQlQ4U004UENEWGJXMWxBUHNiSDhLMVg5OE9QR2pRT3U5VGYwRHREaHF1cDZyVWJYR1NIUTZDSFlPL0QwUDFnNXdFeE1PbVUrdlY1VjcrQ04xMjRtdTVZajZyZTlqUCt6blFzMkNhZ1dTL2NjOWR3VFQyU0UycDZJVFVlWHZJbmo4Sk1vZjJ0Y2xlZnE5YTVpVjhVZlduV0YxcTd4MFRGZTZ5bDA4cVBTOWN0ZDZDcndlUFF0MnZqU3RyVFhrS0NKYWpiZWx4dmZEcDJLaFNLeEU0cmlQckszblVwZWJmVFl2K1oxUGJCM3dRSFRhclMwOTJSSGQ1czRDOWUwbDRiS0NNNVQ1RTd2UHIrZVNlc0dIeHFuZzMwdE9lbVlLM0VpSm15RTlTVzNXVlpHTEI3eXZhMVg2ak5VM0QySktzc2RaVFlqZ2Fqb1pyVUcyR01QMithdWJPUFkrT0djMzFmcy9pS1ZvaXkvazdHSDVRTjM0UnJ3aHhSbmhNKzRqYTc3Q2FWV3I0eHJ5aU9KK3hrU0hqNTd4U0FhOFE1dDF2eWRjYjB4VGtxejVUeitYKzFiMmtYR3g5YStWSHZFeTdxQisyYnU2TnVrUGJJVzl3bkVpbHo3Q2gyc3FyZkVSQ1MrZXRqaWZPTC9QalkzNE44SlR2SG11c1lXNnhVMnhWdWsvMG5Nbmo1d3AxQUVCMTdaYXpudzlTUXVPWEpMYklGaC9QdDNHOTdGbVYxMmoxTnhFanNWNnNxb3hIT1Q3QzN3VWg0L1QxZzlzZzcyNkFYTjEyb3RTY2k2UHVmREtXZFF0ZUt3NDhLc3ROWVRhYStGdzV1V0VXVkRHRUhmSjlURE9ybENBUHVtV2ZVS1VsOG8xZTU1cnhSZDdrYkVkTFh1UmRpSERGelZ4QjFZNHp4azNOUEJFdWt2S1dWZnlZaUVKOWcwNTMxSmJ2dEo3ZkhXKytYSUtmMFh2U0Z1OGNRc3NaM3ZkVjNqdXo3aDJDOStORStNbmtQckgrSDdhQXZ4bjBNYzE4M3pkRmp3bjJUUnl5NTNXbWRudklPNFl6U1pUaSttQUZYaFZQeTE4UHVBZEJ4NTdVdmVuL0pPc0Q3ZEJLNnZ2cjVGMElMVmx5TjFFY1poMjFpaU4yRDBUSEg5Vyt4bkN2cEg1c2hFanlPK1lrRGNhWHRmTzVPb2hPTit6M09uNXJoVUh6cjdldTB5NC9raWRtUFRhVWcxUzR1OVFUWGd1bkExOWw0b2VFZUYzSnpsaEt3bDFHNDhENk8yUmZsMGxCeDZIUm8zcWxuRmVDN3paK1hWVDZFUWR5NzdQa2tQTE80TTNHMzZPallIKzBodDdSbWplRXRiZUZMQ3FMQ2N5Z1hwZUV2V0pYMVQwMTlONmo3K3lPTFQxS2xxelJYM2hZV2FSSHRJNjNxV3NUUjE5MXhKbzNnVDJtVDkvK0JSOEpXL3U3UXl1b2xlWjkyT2thM09rVCt1NTJYblpNMEw2Wk5YTW4vSHl1Yk1jMVg0V3lqYnJ0NlY1WkxHTVlib1BzMmRIeWYySnV2WHdXWitTTTVNWHM5QTZENGYzb1c0LzNMaldESlJheVVzMXZpN2VNNEsrckZCS2hFTGJtdG8vY2c1d3pmOU5XUHRXL2lmbHF3eDRkZUxQOEZvRmRadkJPSHF5RXRkRStubUpueDZ6WG1sZUR2VWtsRTNvbmYrYythYysycmVQOVExZnlTbWVyQXZTdjBaNkx6NnYxNnh0bnUvRy9EVy9ML2hMOHh0L2ovNlBrRnQzb1RsdlYyb29ZTDl4eHM1amFqLzNVQnVEdjQzYjlDS09vUjVRNFd6NW5EMUdzSjYzblVzYXdZa1d1UUE0cHdpWG95L2JjWmhhT2ZaMVA4a1BFWHczdnRVdVR2RnZLM2FoOEMzcitBSHNtNWQ2Tk55MUxMSU9ka1JyQ1h5S01tOVM2QVFXdHBQd2kraWRKSEJCNStlVDVwa3pKL3VwY1dGamJuUEx6dnptNzBHKzhPbHUyS2NXSEFJZnpsM3FkdXJqNSttUDdzMTNwQlh4SEZ2empwRmM1b0ppdkZFS2FJcjdycmttR3Q3RWQ2N3A0dlJIdXlyZnVhOXJna2Y1Y3lJcFdRS2V3akVYSkpkYXg1VTBjdGFDeG52RXVPNlBFY1JweFJoUnJJRzFwSnA1WmF3cVcxa0kvZVRHVC95c1ErRE9OOHJQZ1R1ZWNnS1RPR0tQcEVxc205cllsODZ2bi9XYy9jYXQrSk4vNVZwanVKbm8yTEpIcnJGM3g4THZpZmVyWE90aFgwV09sdnQ5QStMNktFMHlSRG1wZ0JzQTFvdVdvNVQ4cnNTUVFmODQ2TnZqYzRUcElWSk4xZHdIem53bEhXaTFuQWFwMDJwbFhxUHBySm1tTnZpRTlIbm1ESk05cWZGV3FPcTB0NXdSZmg5OFg5S3pqdVJ4VVdkdmlubHV6VmNXWTVyVGVEV2QxczdTV2s1bkR0aGUyWE1ONEM5dWV2ZTJXS1ZmRmErR0szdkQyYmZTMmtkRjBOdTF2L0U5aXIwejhsMC9RVlhzaTJSTHZtdXNvMzZoTVFqY21EenowRlp6YmdqNFdWOE1wU21mM3d4NXZrOGF6elpZanpOYWJDeitLdXRIQ3JiemJNMFhtQldxTzhWeVd1c0llTms4Zmx4WVRqVUZDeTVuc1A4N1JIUDdmRDdwTFZpT2Z4QlhRenRjZWt1c0JsLysveFlNZXl0c3hwbmU4RUlmcjVZenFlWEdMbkttUktteWlSd3hDY1hOd1gzZThPcFBic08rMVlGNjVqdTlmZzE0SVNJcHppNXppbjQ0TmxoSCtpRzVOWllLWEl2aC91TkIzM3hEc2lHY2ZxL1Nzd3RuL1BEZkloWTVKRkZxYjVxL3g3Y3VoOWpYd0dQMWIxcnpDcHpPUG5LdHRuNmtnVmFxaVAxNHVGKy8wSDVnV3EzWUQ2RDhaZ1NmWkdDL3NJTDFhZkNoanA0VUo4anBjV2xuMytxWFRmVkRqSmJrK2FxeFZla1BVRTFpY3M2UWVqTEZFdnE2blhxdXZlR3dXNHlQZUExajFyMTNEWXFjaFVRajc4YWNEN2NHcFVvMEdLaG1Yc1dlMG5lTGpoV2RTZUxyTXcyK1ZSSWpaejk3SW5pUXNqOU9NdDk4UjR5Zkp2dVpqLzF3eVdKYW9LQTVXZWs1cWRkNWRKS0g0WHp1RGRYL3c3WVlPQUp3L0VodEcrV3lZanBxWUs5THZUNzRXOEhyVDdocnlkci9KTHNOZWFZYmMzY2tWMW42WVZaR01FY1Z6R0J0dmo3SG4rVFRrN2tZWjhCK3JPbktTSEVDUGROZ1k5amFxK01mU1g3QzVsMFBLVGRPc0oxUGYvUmQzang0WlUxeCtsWk5tbzMxNnhmN2tQUDc0anFVVFY1ZmRUdm8yN3RRNHVNenZJV2ZoSy8rSUpDY2YvTVpEWG9ZLzY1bmRNRUYxUktYOGx4eVNBRUcwWE1PRyt6L285UktzUDlmeVFNUy9LME9XanNkbHB2NUZJd0k0NVhVak1TZkY1eUIrSHdzNm5obGpvam84UmQ5MWE2NTl4d3p1WHRPaEx0MmQwTnN6YzN4Mi9MYUxlSTRUazVmdnRyYzN6WC9qc2NEKzNNdGUyaW5oSnUzcXFkRGEzeGxMdXNsMVFDekZUbkNMbkMrWm1IeG01cWVRTk80TVkwWTdNdXd2dGFZYUsrTDJBY3Yrc2VHOTlGOHlwRnNDOWZYM3JueFVNUzZubHVKMVE5bE5mSHlEcm51MWR4ZXV4bzZxekhjd3AvSHg4K3FxcDVrbHIyQVVweUJIdkZFRmNOQ1k0ZllHbXlQMFdySk9DS1dROUFldEkrK081ZzlzYjVNeDQ4ajV5QmduelVDVHJ3aTV3MjVYU1I1ZUJ3M3ZqdmFVQzdtM1l1ajdLQi9rK2tQY1BHNWxqN3ZzRnZyQjgyUmRNQjJFM1NDaWUzMk14eXJjUFRJSjJobGI3azRDU2pQaGQ5TE9IeGRnYjB6ai83NU9IS016YlV6NzBiZllZSDBCTy9WWitLL1d3UFBOZDl1V1ZkajZiRDJuWTR3bGV4Rm1OckNSTmVPVlh6QVZJalY0Zk5BTk9mcUc3NUh4YmN1NTRuSHIrc3BlOS9wR0ZaWC9ZWWt2TTlNN01zU3JSRWNUL1dOR0tWV2hzcGU1cnZ6ekhuMFhXL3F0K0NNSGRsNE1sK0U3am5ROXZNa1VrdUNjMTZPZHNYNzl5dDk2cXdmMWJVNkpFYjIxK0NqRVAyc2RUaFhCU1J0RTdRYXpjTFVqajFwQnZzc2NqcXN4M0E1WkwyQ3JHYXg0dW1kaHZ3eTRWYnBXeGxveTB5b2ptbmZ5Z0xKM2xITzR5K2VBend0YkExQy9aL1VtcXpzem5vS1c4K05SNzdUV2VGWWNmQnRJSnBjc1l5NFJzdERndEpJQ0w2OXpVYmpUOEZ3NEdjejZMdk1MdXE2L2ZWOVJxc3dWY1N3UDdxRkY2VlBmenREZXJJTlNvNUNXQ2ZRNnljYldlU3FESlBON0RXZk5uQ0JkeVZuMGtBL0pKNXI3Q2lIaGhEb29CVUVhNW5hM04yZzE1djVhYkx6blAzc2FZN253Rm9FT3VtTGVPR2I1K1NsUDc0enY3d1l2L1FxNjIweGxmajR1cExkczI3dmZObDYrejUvUEh3T0RoRS9HMzJYK2FOa1BuTHp2MXpWUTd0bjNFZWZNL052NCs0eGtXU1JIRjB2T1pMNnNzM3lXL0ZBanpPR002ZVlLQm5OMWJudnhKeFl2c0xlQWJjUzlwT0dSSnZuT2RDMUhQQWtLZlo5ZWlSR0ozaDh4b21WUjdxMklmYmVXUHRTc3J1cjMxSjVYeTYvUllwakhFZmRuYjlWU3BhZVlNWklQOHc5eC96NW1lZnJzNUQweHRWNzVhb1F1Y1p1b0JlYW9GUVBMenFlOXprWWwxOE5XeDhETjZLZTVQQWR6WjVNc0gyZEZQbkU5OWNtNjRyNnZUMmVkV1JQbDB2bVA4YzRCbzBJang3VlJtYzhpaEZibzdRMk1QMWIyQ3E4dGlQZHpySFA2TTVqNUUzRUw2NjlqWWZ1MjM3NHZOdzk1V0wwdEhoYi84Z1ZOSjZJQWY1ODFCVTZ3MFQ1ajNGM2szMWZmRTEvVE1Ub2FUNytuUHlEb3oxTWFIMWs4TTM3MitydWhMcDJERVhyRForcnZqVDdSRjVpTlE1bGN4cjBqU3h5b2plb0IvWkhSVzl3UmNjL1p6cGxhSDY2RmhtMjNuenp5VjZEUHFNVDMzVTM2R2tMVHdMKzFXT2tKeHVFNHd5SDR2SDYwUnZLMVJYd0crdWNYSjdVYjQzNlM2cjNBemFZUHg3UWpRejdJWjdUV0lQQ1l5UWoyVmplWkxPMHl1OXp5dUdzYThzS0wrM1JkNDFTQXgvc2lYbUVQcTMrNkltWHg4Z3JZd28ySDBRdnNjQWZodGhXemNOVWtabGZScmt0MTJoT2EvOTgvSFRIUVM5YVI1L1F1eDNxZGhLdVJwKzUzaE15MXBEdldCVDJIbUtaRTl2ZFZ6Ty96QVV2ZlQxaG10STA3c0ZuaHphZVFKM0RJSHhiVG1mNS9nd0FPdzI0ekZMZjJPakFIdWZ1UlNuOUN1cERMenpuQWM5NUhEakNMTksvMGw2bFRvZm1aejViRzJuc096Z0dwRnFTL1JIMlk1YmwyanN6dmpTdnlPK0xGQm9CRFJxZUgrdFZxZWJTUDhUdlU3bE9XVytDV09qZDJtckJ5WEVTMjNySEZqdzljZFMza2pERk5xaUQyRm5yVG1JMGRIcmJsOFhqOXJzdC9JOGpGZisvL3BHUFA3dG5CKytEa2VjWUNlcTM0QTZxN0QvUE9ZeHZtZWVQY1FtZHcwc295MmRkbS92TzRYaG1IeFExL1RhMW1ycXRxdkU4YmdhNmhzOU1tb2UzdDZkN3JPV2Fxby9oL1BGZ3RzZnpmU3JmeXJtWU1VcTFUZUJZREJ2OXBTMlBEUFlWZ2F1ek9pZjFOVWw0L2xKRkNEajVtQURiKy93R1BTNVBCTU81YzBXbHdxOWd2N3I1Y3ZiYTM4K2VBTGNaSDMzbmtBNVhhdWIzRHJHWDJwc3c1K2N0Tk9ZZVByZS8rSk96MTVuOW1EL3VuOGJ0OGxKdGVFVitjVjVxVDNMakptQVdiL1MvUkM4OXJEMVJqU005aGp3azhIYWtYMnYrRCtWRFl6MUtNMS8veXMzOUR6RjlmelREYzREOUxQdzdOSG1ZMmE2WlVGM2xLdWZCcFZoT25mYTRjckJGVHZWdmtVZXRuVE1QYjBOeHYvc2hidFdodmFaeFgvTDZ1bno4T2JURmN6SGYxcDI4cloveXIvOHlIdjlYNTE5SlR2U205VzFnMy9wWTFVZ09TUjRVYkJuTHZRNEpqcXc0bHlKZCtlazdENnVRRHllZEljRDdnYis1SWZVZHhqZlJJM1cvT2VIbnBUMGR2M09uZjdmY0tlR1NOMUJDN09CTittellYaTZUM1pUWnV6TGVZYnFlMkIvS29wejVLTVRXZXBOS1hwUXJ4aXoxaXNaRno1MlN2N2ZsWWh6UW1qV2FzTE5pOURmTWhjMHl0L3Z3TDBmb2JaMlUrZHZVL3RsVlc3bmN1WExuRWZKazgrWFA0ZkhyOG4vM21yVnpkQXVQbTJaUG5xdThHRFN2WHNGSlZtb0FwSzQwN0pLK1RDNnRIM2MwQy9xV0VQWkhYNGE1c2tPeWxZUjVCNS9yeDJGcVAzaWdoVHpkSWRsWURlK3Q2MGJ5UlFQZjBaYStPN2dsVjJLSGtwMVBkRHNtUFlmYUpwUyt6anhKeThNMEtmRGV4S1pqMzRScGJQc1pGejhOd1FMVmF0a003K05KQkNNMDZCdUo1NHlwM3FPVkRHMlNzeGowS3JWdStsMCtEUlBRVWVHSWdjQk9DYjVyNEhGNGVkSzIzb3NtYkd2N2NpSkdMOGZleGx3WXlxdG1KTWhSQkg4aXdwZzlUY1ozeFdqdzluUGdHQVpKMW4zMEpNL3FXZm94MHBNbG4zYWpVTlVRS24wTkYvTEVjOEkzUkhnQWlFOE52T3owMzh5V0owZm10elQ1UlpGelNMN1BIOStxOFJXN3p0UGtNVFVBbjM1SWh5bkxMejhxUHlhUEsxb0xYajFONE4rMTM5Tm5YamV2TFMvRjUrWkxPbjBMSlh2anp6dTBkczBUWjUyTWs2NGRRem5Ld3RRNmxuaEZodjJBdXVaczRwclFTOXpJZ1VzNUxRYjBmWkNqTEgzeW5xdktOVmFEL3VIcm9LdTllZTZJUFg4MXQ3eW1uN000c3N4VDcvbmZpODNGOERSV283M1FOS2Ricm5YR2xRalByQnFocEd4NGNOOHN6cWJ2QWZ0aDhFMVFCdDJvdkVZM2hEaDdNSW1yN3h4VHZCdDUzM29NWHZNbk9PTG1yNi9BeVZxT3ArL1llWmd2MTAzN3Q1S0R5QUxIV293bGJZTjBJL2FrTGNORndOelllcHdqMlY0RkZleDNvVnVCMzVtN25zdjJEdHNmWkkzOWVCWm1obEJldzhqeE96M0d0ZHhFcXF4OTNmem1PWWVObDJxTGdJNWQ4MWxURzl0YWJlbHBjaldXMmxiNFFyNmMrcXBEcXVmRXpxeGhpVmVoTnFZOE40cDExanlYdjNvZGdnODhjVHAwZjBCT3FCbVBYYkZiY0NZdjQ4UnpyQ1NjazV4UzlYTVc2ejFOM3EzVEltZHdiUjVDMlY0Qmg1OXVMeW4yOWQ3OEhjK1JFNjJJM3FvMUlkalpxZ1lrd2R0V3VhdFlqMW54Ykl3L0VyVEViYm5pdjJXRlRsYUpQNnpVWWJaSjJHZThIcVYyU01FWDNERHZKYTlOb1hIQjZwL0FjNG5TcnpOZlY3YUVpOE12ZEZtTFBNOXFkRSt0WlhMV2ZTWkdzWHBXay9vc2NPSkZMS2ZGeG5ieFJ1dE9GQi9iRmRkb1RqR0MzWmhwSjVIK3dPNXlVOVE3Z1lkb1JyVnZsSlQ1QTNRZVk3UktJSTh3NkxYcmJ5dTVwZmMxelNibXArQzVleUdhZEVRUGs0T1h3WGM2SXVMb1d4aE8xR2VpcldZWmlBdFR6T01EVVZ4TzM1NGp2U21QOUJ2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYraHZ2K2h2ditodnYramZCdS83R2R2N0dkdjdHZHY3R2R2N0dkdjdHZHY3R2R2N0dkdDROMjhtNDV5M1h5SkZzdE5VNGNJQUgxalcxY0dWa2VNOFRQU3h6Z2YxZXBwTVdnczROOWpzSy9lNVNVNlFKaHpaUnQ0RnJIa0dUcmNMbnl6ak43OEcvM09iOC9wV2MxbXh1bm1WYlFIcXlhOHRUMjhqN3FqRmRkVVdNOU1NYWVGbXJXaFg2Tm5seGkvaW1FK3BNajcycVVWVFhNMkRQVE9wajYrZG40V0ZUMVphczh0T0hUVnJqMTNRays2Ymd1WllZRXIwd0FVbGZad2pIL2cyYXZOeHp6WjVScEd1NTVkamJkQnltVkx1aHdwMWNqbHN4RGgybTViRUxWbVlHdGVYbWZjSHEvWDhXT2pyOTZBM2lSZXlMRVczTnhoeEVpL0dvNnMrMXczOTNJeWR3d0U2Q3IwbHpORFc5dkRDMTA4ZzFZOVFmYlFaOVUvU2tHZlRURFpaV0V1cUg3TVVSRTdRYVo3NGJ4OGhWTi81RUJQM0Q1bmhJZlVPeUtWRHRXZ2xKQnhFNVU2cURqODlqUmZhZDhYdzRELys1V29qOVVpZXdwWDEzbWNZZXcraUdmU1B6MGtPQ0NQZDFISFhWSmNxSlJxQ1hIakpQMmxRMU5wczBNS25tSmRGNll2cS85TG9NbzNzRVRKRU91bk9kZ3B0Ly92QlBucThzVExjYkpHbkx0bm9HdHFUa2dYVElQTWM2eVlXU014amJVSXZpM3hHTHUwRXZicDE1RGIwSXQyb0lsYzlFZWl1OGlkcWovTTliMytrSWtOUEM5NThUYm5kOGJvZTV1Z3hjVXdpY0RvL3UyUm81MnNwM0M5OHdReXNyRHB4T0VzN1ZQWklOb2RUVnRMY2g5R2hNdVhTVDJ0ZlRpMmZocXN2eGplbUh0TXBiNXF6dWg5OXFwUW5ZdnFiQnIvUGUvdHBremZEVmkxclVsa0NYTmd0VE1ZNit2YzBDcHlQdzFCenI5aWZaUmJxOTh0M0IzM3J1MjJuUzhXamo4K2ttL2kzMWFYajBRUHBHRXFWSkVrbVh0VXBhNFlDMThucnZmVTkxNDdtbVVOV3RpS1I0amZTNnpnUFYzamhHcnJuM25RNW8vdzQwNG1PR2tpME11MFFuREd3NGpzMUlMOUl4SUhnK0V2TlJMVnk4VjYvNGxrbTRNdkU3a2Q0NzRwdEJQaG1lemVrSTJFY3MvVm9qZ1dmUUR6RktPNG5mQmYrZmFhZFMzVXFJQzNMZkplY0E2SWJvOWc3NkEzVk44TjBCK2YxY1RUMG4yVnlNUlhpMTVuUnJEWDJJVjNrcCtPMDM5b2UvMzBmakJQdE5SL0RuN25BOWpuMjlCWHo0aFh2eDdNL3dhbzhwaHg2THptSUd2QTZKUGltOTVvV3pudmVNVjFsZThkNzlyLzkrMml0bFRMNnBqemV0dzBOOHZnU2Z5MCtWM0d1SXl6bDZLYm0xVm9ZVGRRSTUrNGFjTmsvdkpIZDh6UEtSR3RWSzdNVngySUJaZjYvN2RmWWE1YnJXek1GNEl1VG1zd2QyTU9pVytrdVZudGFuWDZtbDBucDgrbmZmTzkvSzNzb3kzdkZjZFkvbmx1cE80ZmcxaTZTSEtqNjg2Q1d2WXVoeGZCdWxDY1FGY0o0NFNWN3A2V1Q0LzNYVVZVV1VtbStlMDFtUlBRRDUvTFd2Mjd0SVQ5SW1Yd3VsWHhsZVJFQTV3ZXpUODZ2b1djWDc5Q1hWRWtNZVZaOTdCMzBKY3h4MzN5RUdibDNYVjdlQjA2bmdvM3IzaTdIYjFPTi9aVHl1UnptUzdYM2JXTndxK2owUGErUWt3dnM2TzcwdXE1dlJ1bXFGNStDcEdROThoMTdRaVNyNGJueVhYRHB5dEljSzFnamJxcWQ3OWgrM3lkVzM2WFA2cFZxVmpySnNtOHQvSmpVcjdOTldhazYwNTJWQ2NweUV4d3pXR2JGMXFmMFdRTzZlOUdrMDVlSSt2V2VUUXlkMnlGMlg0K3ZSNUQrZjN0VS83MzFPL1poTXJXKzFHbkRmRXNQMFlZYmpubE10ejJkWlRkQXk2UTE2Wm9aakhORDhkTTFqNUFDL2dVWjF3eUZ2aXNjZ2NBMzRqbTBiQmw2RFZDUDU3TFVEWFRsRzNUM0JlRGZzTjN3OXhzbmhUZFFkUGsrajlQTDVTcldxazcvRWxweGdjS0duSXhHTG5vL2hISEMyWDU2ZXYyWjEvRStIWUhPUGIvOHlGZ0wrVGxPZHZVVWVyZzMydGtXKzVzTjVtaFBzd2JkNzF4Yi9IWHNxQy85TmVKa1EvV3ZLN2NFelozTWtLUnZmdVhJUDdoN0tjMzAyRlN3UkhVdlBzWXE2S0l2emNOeUFiV2Z0WGptY0V3M25jSW1uWVBVWHorbEFYY2RQRmFpVFlWdmpyWXdza3FuL0FwaU5oMjNnUE5ScWRwYlVnTXRyMFh2SzB3dDVneTBlRXd3UDRTN3lKR1dIVW51QmZTNUVmVFRQc1piVXJwR2VSYUxISC91NnRXWnJrL3J0K0R2cXRJZGpjanNuM0M0UUM1eGVoOWhINklzaVhERXZFM1grNHVKNUduSDBXTnkzOS9IV1dzNFV6d2ZCRnlXZWJMSCtVTFptem8wbjN0ZHJYcXdOZDY4amIxNnVXTitkR0RCc3VyYmcxSnIrL043R2s5akxYSEQxT2Rmd3JKVyt4VGNuRjFtdlNmU1ViTXYvZi80ay9IUy8wblBGVnlzcDkwK3FiYVl0TmNodjdsMDgwN2RiN1hVRHZCVFJnSWU5RHIzT1pENHIvV3M0UGk5d0xKeTFua1FBZmlsOUQ3RTh4ZWVmN0pHSHAwL3RWV3lqUmQ2eWZuS0gzc1JUREdBU2RXdGp2cW10c1J6aWtqbVNyV1krWm9hWHJlSVRFK1cxMnZQb2lsOHBIcmFHMmF2MlFhN1A0SUZybi9Qc3EwYmNjRDN2Y1J6Ti9pNDRoRHBXdGlWMlpIeUNEWWErcUlIZXlXcCtBem5MZHI2VENJRk9lTkZxdlRSTk9LaVA5eHBXY210L1NUNnQzcC9RVmNMaG9zNEx3M3BoenNZc3R2QS9UNU5OMXRpei9rL0l3OUhhUXN0MU9LRThheVhISUt0UlFPMkQ1ZUQyaEwvZG9mRXl6ZmthY2xOdnpuMTdBam45c3RZOXF1MTZBUDhSOFcwZGU5MDIzdm9GUFg0NEZzYStzVDh2NjM5SUhoUjFLWFp2NUdnL1NWM0QzaFkyK2JldCtwdmJxaWFOaWpNNE9kc1lWYkFhV1pnbUsyeVBzTy9vQWE2MzZQTmhjV1V0N3I2TDlnUS9ycURXbjlIU0p0L2Vqemcva3lkcXd2ZWY1RFBDMUk3OXJqcnhIVEdMOU9uV2h2czhWUGxveSsveTlCbWU1aDNGK01HZG5QVDUyK0tmbzhsZUdxM0VyeWM5a0d2ajhSZmhNa2pQMmROSDRvUmIrd2hQK3FFWTkrazJjazFob0VQUENQYjlzUzJFdWhXU09wdVhDZmwzRlJ0QjYxbFBUYjA2OWQ0bWxoOWNVdDZRV284WTZZOFNpVTlnNUV2NGQ1MmpoSHgydlZmc3RyN0JrM0dwOXVwOW9IK3VYUjlZclUreWttY2tQVVdQOFprK3dxZS9SNS9nUi9yZHlqVngybE1WMXMvZnF6SGV1OStTZDFwenp2Zm45d1cyNmh2dDFYcG0zM0dWbmh1ck9rY2o3M3VmOU1WUm5GTFI1N1kvNVVvdStiTlArbWl2MTM5L3dUcGExZnNXei9UaDFjN0pxemJrdEZjMVpiSEorM0V2WTliemZhaFIwWDlrTDhMVXZveGxic1VoV1BUN1BSTnNFTlFpMXFGY2NGMVhlQU5aYjVOYWZ2ZWtEeXdBZmlGTjhDYjdXU2dwT2VFaU5qcjB2Ti9SL2kvOHJpS3A1ZGk3TUxWVDN6VVNsSnJYNXJPNDV4RHk4TXJSbjZnL2ZWY1ZCcnFmSTBrQXZ0b3d0YVhBVVVSc2o4aHpsM2lxVU5LMkxQL0hPT0lwQm90Z3M3cTBWNEc4OThwM09rbVlFdCtNamYwbG42RXh4cnZjWjBuZnEraWprTWpmUnpNMno2V1dXYUYvQWMrSlpGdG9pRHVQQTkyS0k3MTNyWDdGblhObmRTaS9wd2xOZGQ0ek9EakNBZXBZYWxUUmEyUHZDSGdvY3YwMXFXOG4yMGE5aGdydUhxODVmeUlLd1RWTWN2czR1TG9HV3RkVkxNbmUrYTVCK2JnaEJzZ2paMXIyTzVicjdnMUpoeVViRTcveXUrYWNLR2ZmWlN0dVdMS3Yyczh4MFYwQmJHUGZFSDNpNjlYbWVhQ1R2dFFvdFUvc3k3MmZQem5lOHZ6UUcxdWV5V3h2cnNLY1hIUFlWWTlJTmdUQXpmZVkvc1JvMXNpMUM3eStuVDIya3d4ekUxWjVGQ2RncCtLS2pWMGl5UlNobjZ1cG5zRE4rZE5XZjdBTlIvUTllSEg0K24vNCsxdkwzdklyMTl3Vy9NVFlOajFlK3g2Y1lVOGZxN1B3NWNzK2txdUlVbVVUT1dJeWh2emw1WFh4bm0vTnoxRGYzdnBUYytNNXliYWVYeld6Y0FYNE5GTEx5Yy9pbEdkVHpmOFc1cGY1RUNJcFhwUGNoZ0gxVnFUYjVId2xXUFpxZmYwU3JyOHhEOGEzUGo1NUhxN0YzaGZYcFRBTFpUV3A1VDh2WElmaUVwYmY1Nm9Rcm14NjVxbkhTRmR5Nm8vWC8rNFl1ZSthV2VRYWk5bzV6M3J1ajIrekYxbDQrdVAvL2VmLy9XTVZwQzkvL1BjZjRjOW84NjlqOExMYS90eWwvelYvK3ovcy8xRVFMbmZyYmJCWmJ2NHJEOUxrai8vOEl3cTJ3Ui8vL2Nkd0lteTdxYllQN0tMOUI1dVBmZURZRDVGdTcwS0p5R01GeC9nNFRKTnNLSHVIYmdxdFl0aEZFRVBaeXBCdEpLR2tpR0ZxSnBadXA0SFRJZVhsMlhycnUxWU03aVdVKzFWQ0E2NFRlcXBpU1pCV1VSeXFiM3gzc01YSDZUQUYwelNQbkdRRDFDTnc3OG96OXIzOWNERTREaGVQVDRVWkFxa2ZlNGVQTXVSQUtDZUdmU3NPcGUxeHVGckg0S3F2N0MyK1ZuY0ZMU2t3ckNUTWVmd0NNS1BxZCthTWtwa05QMjJsbkt0QmNaOHB2WStHNzdPaDd3UHUrUEQ2ZDdlandHVW1SOTJqdnAxN3pyNzJEQVFDYWU4alhUc0dyQVRTTjkvd2NmWmNlNjdIN2FDL2h2QXdjaC9aOTlZb2pVU2thL25sY2NIUHF4NDlTWUd0VVlWV2dGdGZ0SVN4bEpJQVd6MGdhYVlZYVNyZXJvTHZHdDlJUzMrWmVocE8xUDhKSllXazdyKzl6WVprdkhlZVk4TGNGOHVabU9ndmc1NjJxS2NSTHgxOXdnem9HU0RVbTMwWmREdkhVTGNYdzVTNDJtZXVXLy83aFZUZW1lZWwxQmFkUFE3NXlwYkhZcTJOVC83Ty9ieDQvVWZ1YUZla2FkNWYyMlJoZXV2blRzVWswcldsNTFyeE1DWEhKQjV2Rzd2bnJpbDRqcmcvTTBhck0rK0JyOEhNRVhzdWFlUm9tMUNQWXdZUnAxRFR1RFNMYWhicTltNXNxNGE5TUo4cHBVYk5GVytHaWwzY1h6UFBKUklxUkRwYUJWY2Z5UU1LdmRJV1FhNktJWEhWc1BrVWtJeVByVm9vbHRGMkR5aGxEWFMySDBhN1FZOGNiMEJ6by9kbXNPOUlHbm9CMU5wNklweVdreGhWTDVVVEk4Y2pDUXZaZm1RdEpRQ3p3Y2RQT0ZlWHZuT0E0Nmx5bnlPU1JPekdycEdEajFRZjJpUExka3QvalZMUzFsa0xhYStHZzJvYzZvbHp1ZldRRjFLcXF0TmVlUjBDdTBwMlBtdUpLdTBFZGpjWWpRcUQyOUFXVUppUEJLMHNCaXNGOXhtVk5OeG4zWWNwaGZPQm5KR3VpRWdmQTJ3SC80M0FWczNNbHpycmx4VGFEQWxORER6WFZ3cTVoclRSRVlld2FHVmh0eUJHWFJxeVR3alY4cm43SWtjRG1vdUFRT2hFdERJU1QxSldLRTIrTktZWGVtS0czYkRBNmFUbytGWXRDYTBDZDF5ZXBaS1pJVWNVVVpvSUx4TUYybmpETkpsSGVJMnNScGtQMUtQN0xKU1MxZERSY2srS3NTdTFpUHAyN2srVU9OU1hXem9XT3laamlad3hEdHVPU0xaelR6cEQ4OWRReWdpa1pPZWZLWm54d2pzbitQZUZSQkc5Ujg3R3U3WU9zSTJrWWJXaFRVVW9DZEhubnJKMXc5WUcvbXlQUDc4TUVWR2ZpZlJGSWFteFJpbTBhQWtCUVBSSnlvbXNDWHZuOTlVc2dKWnAwcEpOVXBzZ1pUcW5iVUtRN3NVMmhMVDBuTDNuTjFhaThyRGI3UktiNlo4Ti8xUUR6ZkgzeFFUMXpEaTgwSXI1N0NpNVQ1NDkrejVYMzZLK3RRK1BiOWxRaXRaUnQvUHplMyswQzV5dm1TY3BXK1RhdThDMU9yQ09WdGgxTmtUc1RvYTVzb1N5ZGxjNUJrNjQ5VnhqRVVESWFRcVJheVJEU2RzSEV4R3ZOd21rRzdFdmxuZTJmdGNFMngvbUl2ZzU3MkUvRGVHb1hwNDlaMnpOZGRyOWZ1bVBOYVRodXNTdXFsTjhGa3l4KzUxWFpXb0xTRHNOeitIY2VEL1dIR2swVWpxNW5GWnBCWGttOFBoOTFHV3lPOUF5QXU2L1B5bXBzUEhaR2tyVG1lMTAzbnhIMjBSNjNDbHNmNWRSdzlOemh0SEtFTnFDTEhKSGhZU3VSZHVGc0MzMnBNMkd5TFRTWnlpb3hRNFp3QjJreXkwZEh0bXoyQWJoczdSRDREcEtXamszTnlYVWhwYk5uUWRvclVTNnN2TkJudE5JU0p2U3lkblZWcDVIcHo3aWdqdU56dGFLNnNsV1FXMFFTVkNLWm10ajV1dks1WFRjOVhhcDdhQkh4K0h4WXNsbHd2eVF5OWVBRVBYcGNvdlZkbjNsK3Q4QzNWNEUrNHVmNDNQN2lxU3FNSnZLeWM2Ny9Qc2U4VlVhU3RiWFN1T3NiWjUzSC9WWVMyVUJ3d0QvODcxMDlMNUlUNkRVaGxRSHRFcTQ4Wlh4ZkNTUVJNMUljT3dhRXJqK2tzN0I3cDNVQ2ZsN1Fjbm5PWWNOZTUvTGErWUVVdjd0OGVuVFpYSDQ1Z0ZhU0d5bmMvUmNQL0cvY2U4akZlbUhMQkx0WFNocEVraFc2TGJBWkFqWk9PSXpHdW5hQXArbmtXdmtoRllLeWhrRS9uRzVWTFNvbnFQZ3gwdEFYN0lmemxXM2tCQ2JBODB4am1sb2VoN0hrb2ZOb0cvR1VmcFIyMEwzOGJlMnR1V3hwQWJvSmIzS0dtWCtQL2lpcGEybkVzVWxYZVBUNVhJUXM5T2RKSkxJbVliU1FvSmQ5aGhOUzkrS0E4bmVBU1ZMQ3VkSmRWNHUwbTNVV2hpT2o5dnZUbS9ySitLZjMvdkNzaUVGZHlVZHJjNTl4OC9DMUxaRFBjbzl4MHI0OXoxOWZ0dmUrN0lSKytROEorTldqQVdkcHk1dERTdmZ1ZDdxY3hreVJXbDN5bnNFRG83SjdkaS9sTGJuS21Xb0M4KzFqeGZiV3Q2dm4yL3cvUW1seUhITUxFd3RRcEVEOUd1OUdjdi9FS20ycWxRNy9HYkMvTk5MNi80Nm5ZY3dtekpmNmZMWkF2RzczN2MzL21WSVFUSFBsODgzSzR1a3ppcE10ZVdWNnpTY2sxeHJEL3UwYWVBYTI4dmx2L2N4NzFoU2RuNmE1QWlnOGJTdGIxTE5INEIvdlVZck94bm9XaHFWbEVva056UlJ4MGpYZHVqRE5namJTbTN1dVdhTFBWUCtwbkplVmltWHdCLzNVbmhPQWVVczk4Qm5GMTVTTFhGbDdMOGRZayt5bDY2NDJRK2ZrM2pvK05ITE1WWXV3ZVo0VXZxKzAxbE9VbVhlQWhhaG9kUjZRcEp4ck14VFlXZDkzY2ErZGZJZUJtR0lDS2czd3huYzc3SnRXS09WS1pEekJTRGtNZVE2MDdCc1kzQUVvSEdvK080eDZrZnhDL2plVi94SVBodXlDbHcvc2QxSDdyVnJTWW1FN1NXSmFVL1hiZEZDeGRacEYra0tuSzBNVGhIS1ZoeXVyTXUwQkxXeEJOb0JhUDhsY1FhUjhTSDI2RVB2dlVhSnVya21lL2grM1NlN0thekphVEh2TEFiMFpEc1BVM3NYMGJWZk9TUFdrRE9pNDlNa2VjbnNyeUdQR095VlV0ZVNVcmhIY25NUzlrOVJydVpJd3VlUlg3UkhmY3dXSE5aUnlrKy85VXlrbVgvNkRsQ1pWTS9DV2JpeWQ0amtZWmFSQzdhenVtK3cvNVFCWmNYbGZaRUdEbW5mb0JRcE1tdmJwVFJ4cXpDMWs0KzlyNUlIVHJSdUVkdjlLS0RaZGFuL2ducXI0aXZRbG1LQUlHWCtuUGhSNU56SFBqSEprVjl1RllDY2NWRStaZU1hU1hFR3NmbzA2Wkd5bklGOTRvSSs5ZEo0MU9SNGt2dlpVNEJVYTJvU3BtYUNWdU1XMUcyMTM1VitaOTk4STJYZndxY2wrNG5KeWdDVm9iMElDQ1hUOGhxazVjVG5oWHVNbmgvM0YzMlhWTW1Sb3duZjU5Z21qeSsyNHlGSGV3Z2NFZnM1Y0wwTDc3d05uTTRhdWZiMmN0dE40VjlBbnRpWDdQekNHRXVCUzJxUUxjYVgvZWFNUDF2NDlzVTVSdlBtTWJGVi9ocHFzSmZwOE42dHkwWi85b1QrOUdLN2tDNnVVWnBzSTBlNFRESEZSWW1xSGltTkRmK1lVVm9aNHRORWJMMVZ6clpEZ21OWVNyY1VZenRFV2hkTGlwWHlqRzZHTndUdWVCWkpHam5iVWlXL3VIYzUyNlhoZkhTTU9KUmF0OHIxQ24rTlFadEkyL3lTVUhRbnV5TG4xTzNBZDMrMS9NTGZrdEtKQXpvMG5GUjhZZmRXbXRnU0JuNHVmektjcURITk5UNjFoaHU5YjdlVFBPZXc5ay94RXBjaDNjeFBXN1A2QlR3bjBPUWRFa1p4VWVSUnlmY0FoekRzMGp3aWFlOStmbkU2WjZGS0p6SXNjWkZYZFI1bVRoN0J0WXg4UHpNRVFoY0QveSthSFpTT1Z1NTdXRFo5M21YamU3SDdrUHczeXc4V3N2SnpTcXU3ODZYekVNeEx6LzNqV1pnaDZiQ2NudnpkbUh0MXFEZXhyV3VRbkNIdzhBenAxak50WTREbnVRUXJ4OWQ2cXN0QnNmY0dTSG45YjQvS2o0bmFlRzNzdDBmOWM3YmxUSHhML1ZoYjE0NkJXSmZzb1BXRHpNZitzRnhyc2NTMkZzNXFhSDJicUlMbm1qL2YyeG9PMmxZNlg5aFB1bE10cGJnZWJVM29NOWd2cVU4blMxTFg4anNuOFF2NHI4UlhoSG9UdHY5SktVTUtkZmk1NzBReG1qL014dFh6cG0vdkFiSk16MjAwWVZUR2lURG9SM21BOSt0bC81bU1NOVNxSGo2U3Z4VUFTdGR2a2RzQWFpSnhIM1hWWGVTSWM2aVBrakdCK2NUbkpNVEUrY05zQXZKeG5RWDJJME9RZktDNURoMWdzMWZ5NmRvYVFVMmF6OSs0U0xmTzUwc3dQNGwvRE9qNnIxSndJMG5jMHhwYUpVOWJVRDZ5dFNBZ1NmazVuS3Y2TmVxbXFsOHlKTFNrTlhnNDdGVzlucmN0Y3VYTytNTjB5TEMyRi9laHZDWjJybU5QcHVPV3RMblZQV210UTJ4SDAwZ01YUE9OU0VMQWRhdHg4N0pLUzg3YVRlNURJMmgwb3ZZVUJkMFhra01vN1NKSW0xZGdzMm15S2VVdExCRVJLV09hNzI2aUNUVXpSTEFQRkVNRGRtdnBPNVpZbGV5ODdzdHgrdTB0NGhuNmJERktMZkF6MmxKaWppVnQ1NVBXMDZUZU12R0E5d1hGV0NYcFNiMmJVc29ST3FnR21Qb081ZVVlOVNTQ0FVS09IYU1DMndHMDJmZWhoOVBOT0xxU2YyMm9NMWR6K25MUVg5YnlrNUdrSFZtdDVnNFVuVVgrditGN2pUbDhWZyt3WGZWcWpwNTl6OUlWR2FWWGMvNjh0ZStXK3hwcWlTM3RFcWsvMWlUVk5OVVp5OFUrTHZMblZVbnlvdmJTSkV2SUpQUnlkUitsbzZ4bUkvcHFGc3JXQ3EvN29kVEpBSTcrRDViSzg5MVk4SjNPOFZLc2NqV1BYZjB0eFdZV0xXZTZjb3owS1BkdDAzcnVxc2xMMzBvUXhTVVhkTHY3cHRhaE1oNy9SODlCcXVTK2s2d2EvSUgzNDg5K1IySkNhRVVnZGx2YklkbDZBeXpxU2I1MDBMY3lSS1hHR214NGdZWGxHcWRyZVdKR0VYb25pWS9UZDJwcDl3MjBNZ1dnSzNZcitLSkNHdEVRS3JsVDdGTVZGSFExS3NRRytsK2dRNko1cXBNYXVFeXdydHBQMzNuWURYcktobEI1Rk5pc3NqNGhkWkk3VVk1c2ZNY1hubVZiYURsV0kvYTdzbDJaNVBYcWNqZjJrVkNyRkhGb3ZhL2g4djB5djVDdHdiSDV1RWJMUXVpWlI1a25hWXRBdnd2OVU1dTIxRjlKdWJRSlhMK3QvekxDdnpuYjhscVhJU0owTExLVmhYMDE4YnYzb3VRRnVYZXBxV1gzZmZ0Yjhic3pMYXpZdjJSNW9qZ21WRkgycm5JdjdOL3ZQRTZwVWc2YlZPYnFyOXZlRk1uRzFuUEhKTTdseko5Q240MFRKZUhsK3gvQkgzUTZpN1krL0ZRQ0hBZ2VDeXJIVitRSTZONVQ2VG1ML2V3aWw1SkVLZVEvMHFaOUVoQnFOaUpMQ1Q1d2xDT3BzeHJPMVI4SXI4VjU5VDV4SEtVZ0RkcmswMy9XT0VKTCtuZk9PSXkzamIyRnhHc1Nwa2thT1BaeTdMYmREN1hmTXF4cmN1clREdlJESE1waklvMFAwbVE5dkhmV25yTnZvdGtyc0g2VW9tOE5QblA5REx3dU1WVFc5U0JtSExyUTczS1hzeHo2UkpyMzN4bVpZUHE3T1pQcktPdDFsZFp5SnRzbWxYMHdCY1YwNDdoRmFYS2tQaE01OHlRN2gxbzFrZURrdGFYWHg0Q3ZCa0wyNytYUDEvNWxQTmlWZGQ2QTc2LzVnZXF4QlNhdzhHVTg3S3RKMEF2RWFoWTczNDJTRU9qUmt6eVV4emUzSUYrOGI3bGU1clN2NjJ6dXNLU3NCS3o3TVlBZW51VjlhRHhJN2VHZS9naFpBNGx0V04rYTZBbmZZNEdMMzNZTGVkaFY1RUJ2MnJIRVJyTXpPSTRaRFR2UXVZejVKRVdIZDR5L3ZGVWkrRGZRckkvSjc2bysvZnFGU3JjUjM4aGZJeXJmNDNmVlplU0loTUkwdGRPbW5NZmRjb0x2c1JMWDZSZGJuWVZ0Y29NWE1LNU9aMG1vcUtjMUh3M2JXaElIRURuNVdtMmYya2phZTkxSTA0SFNyNVd6emN3aTU3QWM2R0xpbFdkVUkrVnJLMzhWcnlsSkUwTnAybjVOMGVjY2s5K3pNN3BUeGZ0U1gxdnduRzNTU0xQQ2tTc2tzbjF3TmlUWCtpTEtmaFB6RGE5QjFIU3VjZWNNU1I4SmtxTWR4VnczUHdQTEZkOVJpcXJrSVhoc2pjYzRvZGdhMjB1ejJQZFZ2RVp4RGhReCtyNXgvZDQxaDloR3pyb2xqVDkvSHV0T0VzWjZqWU9pUFozVEorY1VCL1c1YjVTMTRaV29iaWNCMFU1ZStzT1V1dHc1eHJON1NjZjJQWENpM1dtdXdYUHcybzV4TEhnYVQ4d2lYY21Dbk1QUHJtQjJlZjJINXJnZWNzTExlK2FEVytVY0wyQ2ZROW1LRWZTMkZ6aWVvdFljcmlwNVJnMzh0S0tHV1pWZWFQWlBrbDNSMjNuYTAxU3RaWDBvam05TE5YMUkvSlgxSTNMYjA3czk2M1lhOVJReDZoYTJRQVlmdFk0UkVVbE1YSkVQb211cWVienVsNFA4SjlrTHBDZlNEYjdqSitRa1c5UFM1VUJQZloyTzdETnlrODArQTBmdXNxMVAyNHh0dmkzMzFncUxRS2l5V0Q2eXZUVFdwK1l5aTM2WUJmVFI1TFQrSWhzWlNzT1AxVjgrTzQ0anZESXQ1aFZpdGkzUWV0N1JCNDlTT3c4Y2Z3M1VmZTF6RDZTWFBVMkEwcFJody8xM1BqZnI4UVQ1dmNRbnZmNTU0R2diRHNtaUQrYzRmOVU0TnVjNkw0NWhOZDh3S2VvVzh3cDlvQTY5SDBMSjdmTndrU3ZuelA3SUs5Y2s5cTRmSmZqYUZlckIzYjN5V1J5MCt3VjMyVGxjTmsvdWszQ3NYYzlWLzEzb0pIMWRrYUZmMWJHZmZjZk1VR3BkenJkeTl0bHcyUnJkenNOVXVTaER3ZFVUNnNiN1M5ajZTejJoTDMxMVRYcEZhakc2WWZWSGxWeGRhWlBQNER3TFBxNmI2YUk1ZlZpdUdQb2pzYk1lSlNnRm5yRnJQVXFjNXpmZnVWMlJHK0NkczRMZnJ2ak1NYzcxYng0akhmSmhJSDFNY050cWpxUUljcVlOL1hxTUQrZ1lPUWRoK0lFMVNUbDVXdU9OcDVUTHA4d2ZxMitrVDF0SlM5NDNpcnQyUnpQQWFmZVh6Zmxqc3I3VHdEV09qQU1OcGVZYVhlN3A1dW1kM3lOZDQrZG8wZFFOa2NPcDh1bVVaeWZ0aFNZOFJMUXUrVExaUTU4VmxSVWh0TFFObVBtbWVKNjNINHRkNXpaY1ovbitYa280K3p4SjJZWTY5TkZYY3M5RnYzV05NNmxCdHFhRmhDb1AxdnVtbUpDL0h2UUoyRzhlK1VaQ3VmMXc3L2VlQStiN2VNczdFNHg1cGFmZ0dManJhcTlzcldmYTc5dGI0TXBpdmVoakhzblUrOVNIMnNkcnZMMFlOOWFKenNzTmxMK2YxRENJdXdIRDcxSnBvcXFkdWM0cjlGNTZHS1F2eXpoaGdXUjc0M2ZWTFk2TjhieGhlOFlUcTdXTnJSdjVZWGhxMFQyQ1RXZHh6OHRFalM5aEFadHpWVngxSXk2ZW1IcWRDVGc0bDVGelNIaXV6VnMvNHVXUmVWZnpJdXZrM25iakFzY2hSMDJDOEdiVWF4RkF3VTd0UkFXblhEbFBDcTRHSGx0NTczcFNtMXhrYThtQ3RuV2xPK1VrQnljMW41dm04Z1AxSlo1NUxPVmdXSDhDaDJRRmIrM3ZKcW54TnZJU2Q2b0J0cWszbmJXZHdFVzI5aGsydTh6RFZqZ0QzdFZUb08rUGF3eHJlU2QrLzRTcjdnUzFvdkhkNjdodDYwL24xdjdrdEJlZzRnZEZCQ2RYMUp5SVgxajRSVlZwY1I1N3NrWnpWUTcwWkJHY3hBUW5PSW5aczNSWSt1NmcrRHpNY2J6bEovak1iOFovdEI5SHhPcEpOL25NUlIycjdFMlN5cnhFd1RIamt2eGxJWDJsWCtjYi9ieDZWQnZabXZaajJiWXVkUi81bWlhZXBiK2dQbldEalFoQnl2UUtuK2RmV0tjaUV0Q2RSWnZZcmNWN2M5YXIydmJPM2xCZmFWVzNPcnVlbmd2OFBzZ09XeURMZVpxN1JKSUg4VWs1TDdia2MwaFpEYnFsdE5mOXNmaTMxYS9hMWdXNXNQa2ZxTCswbDl2aXgrci9aZlVzc2s5T2VNYVQ0M3VmcDlYOGNtTDNiNHF0cE10NkZaK001WC9rT3RmdVZOOXFlVWJ5U2FOeDFibUlORnF5Yk9qZDV1NXB1Vjd2Z3R3UWtXdHJpRXN1U2xCaUg2YmF2MTNsbE82cVN5U1J2RTZFNHl5U0o5b2hPZnduOS9nVjlhcTIzR0tsN3N3WlBDdmo5UVBPTWJBOXdCMFZWdnhQMUl5REFTNU92d3M0K0FYbFF5aHJNZGdPT2VPWko4V0FVeU4xQXBWSnd1OTh4cTNyQ1AvcytXTjlQMXFwYWRhUzF5QUo5VVAyNHRqTGlzMHJjSUJSK1RmcXh5VkV0cG55K0RibGZFNXJVdTk4V3poRFlNOFYySWdtbThmUDgxQnd1N1ljazVJVDlvcTlnSDRBMEErU2pYWFV0eEkwcjZ6VnBsNXN2RDhrYlVkaUtpTXBjOUVnbTV5RVVySXN1TWhQZUdqL3lid0RvTC9RYjJ2Zk80bnZWT1dyU1Q4NDVPQ2Q1QmhLeWM3UEgyYTIwOW40cm5ra0dpWjQzZG5ic0c5MW1yZzVpbjRzVnBNRW5xb1JrYTdVQVFkS09lT0FHemRHSy94M3VPZlRoM09ocmM1Mi9yemFoM09mcFExb2UzWk1zTTN5SE9CSnFlVTZpZDRHNWNrbStlM1M1bFRQa1liNUtucituUWNPZnF4L3hEbVFJOWx1emJrMFRSV3g2S2NpYXp5TGdIK3BManRlMUZ1TEhGRGg4emYxbTNKeWoxVjFrc3liY3VqbjllYmU2ODk1a2duOGhCUnZrRkdOTCtpaHFwNUxlTjdRYWprTHBXUUZmUHhPUWpnbDNNSHM2WVFmK21teWgvd2F4TmxFemhaNG9YR01QVTJWamUrT05rVHZTTnU5T0JBRHp5YU9SelQ1T1ByU0J2aDZUaUtBN2xIMXpNZnpMa0Z0K0JqcFdvZlVPUDBzVEUyZXVtT0NWdmFXSXdlM0hXam0ycGM2aWQ5TGRueDFQbmpueHZjYVR0Ung1QmlieHR4YSs5aVA2ckJabjdtV3ZyRjdZSHRibk5XdXVrZDZzcUM0cVJYNENEaG1sQTVyb2ptbkZyblp3TEZBdnc3N1JTSGVlMm15OU4wQjBYbDBFdXkvWm9Gazc0aXVoN1lJQ0NlZ2lGTHp6WE02Szk4WmIyZ3RmKzNyb04yWHZuRGhBVG9aVzh1Ui9uWDJrbW9KMHdhSmRPV243OURlcGY0NjlpZlJjYUNibXdCME5QSCt0eVg4TzEvL2V0ODg3NG5XMFdneGxiandIRTZ5ZTlidG5TOWJiNWM1dVQ5WXI0Sm5vKzh5ZjJ5VGovckZPZWdJbndQNzIzQW85TGY0VEhiRWRlSHprbldDMS9FcVRCWFdQNy9FWndYMExKT3pnYXVlVzYxSElOMk93eFN3UEJtYzFZQkhJRGhpWXRPQU56VU5uRTZNdW8vL2crY2cwaGtPcU5QaHE2blpEMUgzdnJWTzVHZ1BsZldXbTg4ZXo3dHZBNmN6OHAzT0NyUjdMM0dnZjdEKzNZWlArNitzd3lKSFdkNkdYeEV6bi9vckU5Zk1rSzZCaEx4UE5Rb0RYV0Y2amJCK2tSeUJsaFg0NGx3NU9XcnYrdmk4ZTlnR3pnTTV0eldpWCtCRFBuZ3c4eWFnYmZNMm9MNlJQMUgzU0RZRXo5bUR2YWQ2RW5mRnpsVGVsK2RjZmFZOCtmYytWN1BBc1JaalNkc2c0bzkvNXZuNll6SzF2bFh2TmVoYllwZyt6RWd2WittckdmSm85aXlyQ1ZvbXZVSFB6RkRhQWEzWHdEV1BrV1BudzdtcWVVeFhrdkNITGdQWGdPL1l0bUY4Qnl3WTZHcWZ2VFpaVi9zWnpEM1ArYXJaazhtazFOOUNxU2FRR3ArMnIrTHQ4TFZoalZLOVlaN2F5Qyt3VlRYZHBpZHRHdy9kZFZSb0IwNGVmZzV0NFgrK3o1Zi9Hb3BiZFdpdjQ2SDd0aDgrTDNldTNIbDh5cjkrK1pGN0N2Nk84ZmdwOWQydDU4WUdqWjFuYmVwdnZ4Z1h0UGRjODJqck1UNVhWOEV0TmRWcjNPVlZiV3RkTzRhaTlZYlBaMSthTVUxRjBCSi9tWlQ2d3pobUovc0FZcnZhV2l4eXRxRHp1b1VjeVh2ZjlXRTJwakZhb1ptb1c0a25ZYitWeFZNUjBkUGlyU1VTdjFWNG1WQWRQckRCbjFEanhXTWtSMW1ZM2hZVFRDdS9MelRESEdzYkFDLzZ1SWovUE5sSWdNT1kxTmhrSkJ2TDV2NS9XbGVlbDNGTE9SOHNSK2hub0oyWkExWXpSM0xFL0xKajRFUTdISjhPdStveGNzdzNualhqdWFPWkpWM1dGdm9BUG5Ydk8zWitrdy9LdmQ1dEdHdlFWdGRMZTE5cXRWZTBXM1JsR2VaN3dpUHRXTXVnNEFJZ2NRLyt6dGhXalVFZnp4L29mRmN3TXVWMWlKMVdNNzgvSXZHWnU1eDVxd1QyT1BnQVBPZEM2VmRRem1EUUlsMGdYVnNqb3FrM0J4MjQxWktzcC9sOXo0TXp2UmNKanVWQU44S0JQTndlU2VYYU96ZStwRmVEM3hlcDZqWU11ZkErYmZvWTZseFBGQXZHK1p1enVjbnZsZXVVT3BrUUM3MWJXenYrKzV6bytDNUdmT1AyVHVOclM4L2FKSHJTTnR0UzUzZGQwZnhkL292cjNMMHh4cUJ6bFBtOVEreWw5b1lQeTF2eWo1SDkxNG1SZHNzODN4aS9YNTd2TVpLc2tlY1lDZXFQM3UrREVqZGRYVis3TnM5cWx6V0NkUVM2Ni9qTXBCaEdSempkWSszVzFNa1lEcjcxSk83Zk4rb1QzZXMzN2JXSXp1TU04UGlic1MrQnI1aEU5VDIvcWExSm9qMEUyb21jOWlPUG5BUGVCMVZ0blZkWHFuQXIyOHJyRStnT1BiNVY5WHp3K2ZLc2EzUGZPUnlmeHJ6NzdqRTE1cVRQNSt4MUpvLy9NZmoydUc2Wmw3clljL3VYNTZYNnF1aWxoN1VuNHUvSHQvbGZmWHVPOUdReHhldUc1Q0dKVG52ZC80R3pHNlgybW5JQUxSRW4zdytOZTk0SU5oSDhMQUhIWk1PNWFyUGFBSnFRK0orZUErZGp1WjQybnZEMVpMR2M2dDhpajFvN1orYXp6TzArL01zUmVsc25aWnJ4eW4rTXU1dXRhNStMK2NUb2FiNzhPVHgrWGY2dnpyL1NuT2hONjV2VVRLcllNbGJid2JhTTVWNDNoWFlmMVY1QzBqWkI4K2pJaDk5VE5vUnpCUHViZTlMVFR2bmdQYWlCMmZsQVo3VjBQcXptNzl6cHI4MmRRajF5bWV5b0hid0pINHp0NWNUcGpLbTlLK09kUHJIUEE5MUlrSzdJaFk5Q2JHMWN6WXR5eFJ1dW42QTU0SVdMdWl1Mm4rOXN1YVA5SlBVemUxdWNGZm5mTUJmV1ZjTGhRa0hqaVJnVS9qYTFmelZiT2VtOHZpNGZJVS8yTk5sa1AvTHgvK28xQzdIc01rNDh4MHJDVzNxdk5Qdm91OGJBZHpUU2wrTWNqaWhYRjU1cjVBSFYwUGFwL1lKekdIcTg5MUFYNE1xRjRIaThYcmRsR0srRjUzUVlwakFHamh0SHpDSjl1clZKZkQ0YmwzVmQ5bDJ1WGdZZmF2ODgyRjQxanZwV0VxWjRIQjdlSERGK2NDZGliUTBPYmZIUDBXUXZqVmJpMXluMGNGakowSWE2M2RwNHZDZFcvYnBtNlltL25sM25aK1hoK2I1OFBrZXB0aUY4d00yY25pY2FvT3hjM1VhZ0tZYlBXNGduYUM5ZndTc0IvNjdpUmJod0RYMURSSGh2ZE9PYVRpZTl6bnJROWRKQm9RVktjNm5mQkdYUWpXamRNeVRhb1BYZjAyZHV6bDBiYzQvcXpjVkgwUDFjRVorRUo2WTRHU2ZJYlVXU2t2djlVY21OUkhFT1VNT2JxRVlvS1J2UHRaS20rdHFKYnVvV1NWWkMzN3U4UmpjRUhkT0JBN3FvOVBrcmVkU2M2SndPWEJZemxUblpGdS9GNW1KekdwZlEralBKWDFaMGI2bDlJYy9jUzQ1SU9zU1JiamY0dWtWTVNkNGpKYlhMSDgvQ3pCREtheGc1eEpUeGsxNTU1MVJiZUpKOVpPOWJpemZyWjJkempOZy9mQjNvdGZGTWZOYzRQazJXVDl6eHRxNnNmZDM4QnJ4bDBCTlo5SURqdVprR2ZTT0xuT2l0N0MxZ1dDcnl6dHkxUzdaMzZMdVNOZmFvL0pnOHJpclhXTUU3ZFh1MU9CeEp5ZElUekJqcEIrZzdvbVBYN0VQVVl2bGFIV1g5MUtCZlYrRXJPdlhMTmdRM1VaeFptd0tiUWYydENoNm9XR2VjbkdpL2JoMnVBUGRsb0lUc0Q4aC9OSjhuVmJzRlovSkV0Mk5mdC9Pbjk3ck5MSzVadjF1bmFSRWZYNXdIRHI2MmJWT2ZLMC92Q2RHeFZWcHdHaG1KaDljclBVOHMxOGloZHV3V1owMkdVak9wNnVmU3ZzalVjeExBdnc4MHFJdHRHcmliOW5qOVVwNFRuZjUyYzZLUnVTWTVEY0FtaXlpMXJ2UXdjL0U3RmZ6NmJjYWo0RUlzT2F3Sy9pM0dZMVUrOHlWdFk4NmNzYTdOa1d3SXJYV2dlc1h2cWoyczFia3F0UVhxODdYaDZmc0tTSyswRUxuR0xuQTZxd0w3TkZIMzBJUHFLQ0xGY2dyMzB5R0ZzMlNQOTNoTG5EYUoyZnI0WEs3eTZDakFpVnJIeE52TGMvMjlEWGJwelhlMFRhVEhuU0hoV1lzUjZNNkxhMFR5c0JRUHJOTDVHTjlMWHd2bUxIS05wTFcySk5PbnhzOG1LU0tyMC9xVHlqWHprcStnMHJkQjkybkRlVVQ4ajVIbm1nS3pHVFcrTUhJdjBzT3B0OVcxR3VWMzByVktBOWRxaS9uWENRZko1VjR4cW1PMDlSM3RHQkdzbFlBWTcwTGZ5SkRVZ0JraTlmTVRmYXB5clFZNGJpem5vK0RVb3IyV3ROZnNIOXl2QVZwZGxoYXVqQ3k4azhZM2t2MGtYSUZtdmVBN2Jmdk9GTWwzRFRsTUFkZStPMWtiME9kVXIwT1RIbkl2dFJNMFovMDJqYjRQdGlXay8yUHlUKzdGVWVOd1pXMWViRE51NUJqL04rOFBDMU43QWVzdTFlWTRWbWlyOCtoSnNPNWlMejBrNTlZYzAxK0pwRGdMSmRDYVNuM1g2aENkOWlidFVEajdOa2pTbGhWc2ZwV2JxOUN5d21zNXhHZFZwYVlVQUJhRDNZK0hDK2pmZmQwU2JkdjJlcDNGN3k3NWFZeVBmZXU1UzhhZG5rZE9pUjF0aXBtWW4rZno5RnkyMEFLSW5NNFJuMmtOdXNQditRalk3MmlOYzZwcmVhUWZPbE5KQTg0VnltdDR0bCtVQzZQZk4vZStNOXJoR0IvSmtZMVd4SmJRTlIySGZSWEhZMHZzcy81aiswOTU4QTE5YzQzWEdYL3NRNzcvanBPajRQQTFFbC9TTG1LalduRmw4T3p6UGw3WDZ2NHFiLzZabWxHa0svdFF2NkFIeWppbUpPMDQwTFZqSUpGMVF1NzF5T3dnNkhZQmY0cHRZanU4OC91WDdYeWdLL0pBUDJRb0RWa3V2c1N4RWwvbXNyL1dTbGVWSythVmtIUVEwWlVleGpNYXFobnEyOXU2N3A5TnVhb0xEck82RHd6ZnNlSlEydUJ6UUxyY3MzcUREaVY3SHR1K3lKY04vSTRUOWZqaW1nTFUvU1RRMHh2Ynk5RnVvQUYzOXJXOWQwU1NtSkE1TjJKZkFuNGc0SmtKOC8yTWFiOUhxYktKSEJGNkZnUFNON2UrMXFQRHk4czg2RlppaDU0bWZPZlh5T0Rub0dtbEw5U0pPWFF5M21zTFFlMnE1RjhndGF3eXBzUit4RDAxTFNOZEVUem4wT1hpTDM1dkY2Wkl0bUpVY0JqYkQ1NTBFSDI5aUZYbm9HOGlGMXo1R1VvUEhZam5aSUp0YnM1NTJzZEdIRUpiVHE1V25NUkV4Mm5NcC8zNWVYbzJmTHc5a0xmM1hGUEUzeHRmT2ZPSEZOTjRUZWVpdGpiMjEvUXM3S1B2V0EzZjQ2ejNjZm1mSHpublZkbWorYmVMNjczUmgrSFZVZjdjZDdtV3U3NlVHeDlPMUdPbzJ6V2YvUHgxMUtQdkdxQ2xUM2tKbjByL3dhQTR6TnJmUlc5bEpLR2tpR0ZxMW14SktGdHgxTGVQMytmcW42L2p0Ly92ai8vM24vLzNqMVdRdnZ6eDMzK0VQNlBOdjQ3QnkycjdjNWYrMS96dC83RC8zL3hYSHFUSkgvLzVSeFJzZ3ovKys0L2hSTmgyVTIwZjJDWFJ6VURYOW9GVEUzZmNCY2Y0T0V5VGJDaDdoMjY2WGFOMC9HWFFNOFZRdGpKa2x3OW82WFlhT0owMUdON1pldXU3Vmx3S2UySW51NU5GcHlCVjNjelF5c3FSZE5qNDdtRHJTL1p1bU1Ma3pTTW5BZEVtY3UvS00vYTkvWEF4T0E0WE9IZ2ttKzc3WFAzaVFYSERFSkU3MnIya1dvS3ZHem5DTG5DK1BvV3ltbmh3VHdyOCt2WTJPLzFPQVhvdm5vMitxN2FPb2JDMHNta3pCU0habUVqSnp2LzJObk9LNjRnZ2ZrMi9zMGQ5Ty9lYy9SZG93S0cvWjVzWkNGUmtlK081ZzlybitMZWhaR2F3eUhzVnNDd1Ura3BTTlBxTVczWW9EdnJld1hNTyswRHZIZGhpODdCRDZmVEt4YW9yZTkvcHFOTmU0b3hFMGlCWEYxMTlmM2lXN3laVUN3MGJ6N1hBTUEvbnFscVM5ZGJtRXNDYllhNnVvMjhiR091QnJ1eFEveVRZZ0FhcU11a2JPUGJHNzQrd3M3VkFwT0Z5aHE5ZFA3Q3VrMkI0cnJxMnI0Z3c4VGJKakczVnFCQTRMWDNIWDZNeWFWek1CWDdHRUlSNXhaZzVvclF3c1E5VGJNZzdBZ1BCZ0FNSVFUTXhER2NkRDQwMnpxeEdzMUNLcVdneUhsdjh0ekZKMkVqUkxuRFhPSGlsODZ3ZEs4VVBLUDRUQWVjT2dLMDhaeitMVW0wVE9kUExoUlZDM0pIN3pwbzBwemdkRUREeHBjNzZCUWV1ZlQ5R2Zmc0MyYlZxa2lKT3N2UFRyMThHZWl4RWZmWDRmZjQxODZWRUdLYWJoekR2ckZHdUxKQWtiaU5zSi9yTERBY3QyT0I3S3hzYndlTlFzcElvdFRkRDJWejd1UmlIcWZrV3VGYml5WllZcHRNTXorM1FJV01CUWtwUzV6aE14ZVZBcmhqS2R3ZG13K0ZDOS9tN05mRGVPZnM2UEZjNDdjSHZZWDk0aytJZWJMeHI2NEFXcWZBY1RTemJuSUlUUXArN0ZEa2dhd00rZzg4dmc1cW5rcDBEb1ZoT0V6Tk9KeVVrRkNDT1Joc0E0WDRKU3EwOWtwSmRrZFNnQlhNNGFGSkNVQkF5UVFIU29IUDJudU1heVphOTl3bUk0T3gzSjg0RC92N1dkdzdmY0hCK2RyMzNSQ3JxMWtuUjhXMFc5QzBoN0krK0RITmxGYmpqOHZ5UnpBdzVvb2pTUkhpWjRIWFV3VUhEUEFKQi8xSG1BK0hxUGd1bFpEVjB0TnlUWWh6VUxhSSt0aDlLSE9yTExheTNGQXJCY0xZaFo3eUF3OW9kYlFOc2svdVhuWUx6enI5NmNzNjFLWVlUeCtHOVUzVE5Eb3ZQK0RjVlV1ODlpTUdWQWZBZVFCMDRHQ09OOTN2ZkdWVUoxcEtYdnBxRkZ4TDlwQ0dOaU1LOG55c084aUdZZzQ0d2xhM2NkN1F0SGkvK0FMODhCeTBYOXZkekJPZURDUHZwM1BsanlDTUNpbDJOWjk3S3lBTEp6ajh1U0tSa0VRU2tXbXRSSWlRcEFsNG5udnRZUHErdUxYMG83STRLKysrN2NXR1htNTY3WGFDc0x2RDhUQ1Y3RWFhMjBQTDV2MVYvVzFsano3NWo1ajRVRllHTXFXNC9kSk1BQ0ZJQWV5Yk5BZDNnczhjQUFEMHQzOTBFRUJBaFJoTlJhaEVRd2dreEZTMnNnMmhFbUhaaTFIMjRTK0V2MHBWOTRKampNTFhUd0oyMVRONWJXYWduaTJuZlNQdzBlYWpNbStBN25SanZqYkQ0VEVsaGo3cEdCL3NMK0hkTnlRL3JwR2x6c0RLRnlER1M0WHh3QjFKSjNpRDJIWENhbktrNG9KcmdNMkc3dy83bUVBUk1EOHZ3K0VhS0dPZk9hejNPUXRraWNRT3ZiZXFWdjZuYTNycXRaVUI3OVEzSnBnQ0pwdWROTGM1QXVyTHduQU44ZmpreFFaTGFsT0R6SThDaWtneUFYd0F3S09Lb2FiSUVud1dLWjJhR1VuL3R5d1NzY2M0T0U2S3JoNUlrNUlOMm1GM24rMzFzd2pxVVRkRjNqV2ZpTDdjbU1EMkdzcDJFQ1NNV3FRaTdFOSsvbW9TZVIwNW5pWFI3aWRjSy9HNnhhU3AwQ2xIL2tSVUJFdVNxd3N2a1ByYWxtUnpvVE5LVWdKRUI2TWJlWlVqdGZ0SEVUUWxjS25iODM5UWVKRnZQaVpKcDM5NGd6VXc4MlVpaWk0MUE1d1JYeE5pWDdISGtIRGJzN0dSQW1CQmZzNnNlMmZsSlJQNUhOeGNoV283aDVXWTl2Wk5FL1NnTDB3MzNlMVo4ME8rK2E4bElObjVldElYbDlTKzlLeWVSWmJGdkI5aG1qcDNEMm5OTlkvcnREb0FienVicmQwVjVJdndITWZyUXRYZUIxTWtpNldIcnAwbUNkT3Y0ZlU2QWZlY0ZTN1U4NmlscEN6SFBPRnhaUC93YWdUU0pLOEdYZE5VOXpaZXhaT2N1Y0w1bWNKK3VtUG1MemZYaXZGN0pNVTFVT1FEZ0VDWHgvWUF3YTZRZldoVDJyTkUwM3pQYmQvVGQ4V2FnaTNFZ0Zia1d1Z1lHTTlzMlJsWHlWRiszODRBVThTSFdiUUQzbHVjeUpTaWxzZVpIMXlqZDM5WjNyMGtFbzZVWWNZTmc5YnRFTjgwWDVGRTYzVVpPNXlkS0ZSbk5SWlpYcXllWVR3cXlvZjV3aXkxd3ByMkhPZ2haanJGdldaQW5zWVpZUWh5amJvQWNBcCtObGJ3bnpmSHVyNEJNR1dFbnpDRVFLYm5XTVhDc1FqZ0M5ZTFqcE44aC9wTU9ZaWhiU2JnMERVc3oyZ0l6djdIbkdBdEpiN3FxTlNDVFloMytEWkF5MDF3NEF6RVJBYWluUnFLUS9sbWluaDJBd21sQml3a3pUL3RHOW5MUmgveXJpWnBoZnoyOHRDVlpKdTlFd044U0ZFUEY3L092R1pES2ZWc0RjU0NRRFBiTnpKTzJSOU9aZlJubUNxeWI3eXMxQzFmamhtWmJRalNIWkJ3RG03bFBTV1U5NTNBa3BNTTlhTzRQN2hINy9lb3pxUEYrZDdJcEFFU3p4SFA3N0R6NHpCSVpVUVJLbzJvdSs4U3Z3UGRXYWU1UDJTQ29PeERDWGlwVzhYVEJkcHdSVm1qMk5lOHg3bjlsTVRCOVc4MjNiei9ucTltL2d1VGw1L2EwQmpqSTFURStOMzNYZXZOZCt6alF0UTA1N3pvcjBqeG1INGR6OWRsM1FEaDhFZVlLMkZBQWVFaGlobElRMHNicmU0Y1ljU2orWFdwa1NOb2VoN00xYTBnQys4S0s1S1JleDk2TjNLZGlaN2ZzT1dnOGlwOXhqblM3ZHI3N2Jyd1BGMi9RdEQzUWpjNmdHOWNKYkVoZWYwTnJaT3RCTi83aU9mWXJQZ2U4OUpBZ2QzdjBYUkNLRWw0bVBXV1FRdTFpUHV5YmE2VGJPMCt5bHo4bVJvcjN2VDh4bENmU09GY2pSTWJ2KzMzK0tLS3FqZE1MSXFmWmkyd0NhU0NPb2IvUHkwTDVhKzM3Sko5T2FrVHZCVTlEMmQ0aVI4dGZua25Oa2dnRktIbEpLS3ptU0RJMnZpUE1YdVROekdEM3p6cy9BMmdxRkpXaHZQMXowTFUybEpocFIzMGc1ZlhFTnA4QitJcUl6TldzR0RjcWtrc2JCS0J1NEVrYStGT0ZVTUJFM2VHNEVLOW4zMzJzbkQvQ3pITU9TYmlpZGRWcEozdVcxU1JNTmJ5T1hCeFQxT28zdXYwUTlnZGZvRGJWVmVjdms4YzNFa09aZTg4eGs2Zko0eHNlRTFjQ1B5Mk9kQ1YzQVRBS29nZWs4ZmZiSXlFYWRReW93VHhodjhNdTFuRVdKdER3czhUelVtdU13KyszZUp1WlRyVlJRbVZqK0dYUXI2eWY1N2NaSHJkSVR4YWVjMUNxYTRRMHNWOXFyRmFQa1NOdVBkZkE2Nk5PNkZ5TXl3Q2FLb2xBOW9FMC9hKzJmN0l6dmpMZjFmVS9lM1VGSU9uRGEySTRWNVZYZC92blFMZXhyV3llOTRxSURXdEVDblAxcCsvWWU3Sy9PM2g4TndQZEVLTXVpWFdoSnRRSFFQak9rNkNKYXhaQnpXcy84eWJxaHBFTkVQR2FRK0tkQUE2SEV6WEc5anlpTmZWcG1xeUN2blY4MXJVRjFHWSt1aTVrWSsxTHNSQ0t5c1p6eko4dzM2U0orK2trUC8xbDhLMXVheEFsa3NJMk5wUWdmN3FPK3NzdjJEOElYR3Z0U2RybTFqMU5hZ1RsYzVJY3RJaGpIcWg3VEplR09zNVYvUGsyb0lMellRNk5HSCsrNUk5TDltekR0QmJMY2N5eGx2cllCOUJyY3d4ekNZMVp1cjBjemg4eklHcm9KMStxNFB2SzJsd1JnSDVZQTB5WElqR256MzE1dnNlazdzU2FMcC9xZ3RCcVRqRWVyN1ErOVJycWNSeEs5cC9rdjFObHNQVGp3RGtrZnRkUXlMN3ZuWm5YM3Y1WDJXcTJqMDlzTXNraDkwV0ZrQTZkc2N0MERkUHZIQWM5K2w2UFRiWWEyNllPYVlRazRoajdVRDkweUwvWjJEek1waXQ3UjBoaEMxQS9ORWhHN3VqS3M0S3RYL3F1aGE5VHJRMmVudFVxWEhOcEpUNzJZMDZhcWRtWlRmWW1XWE91VElEYkwvUy9QeVpHejNlaUhOdTVmOTVjbmgrWGMzSE9HTWUwa3JoSFVnZnFtNFZZRE1ITWRGZ3NNa21WK2ErZjMwS3c1bWlsU3Y2c0srZnRNemxyeVhNa0NtbmFkTGZrdjgvQ3ZCU3J4cmJpMmx5UC9zM211aUxLMnl2R2lnZ3hBYmwrSENPZDFJSURYUkZQbTBQUDVNZ1lnZG1HeEtWdy9aM3ZKQ1gyeWxWcDB5V09nd1pFVkV1dkNjcWR6dVhFZDZJMXllUFpSN0Q1aitmbWNIOGEyNGxvRWtNTVFIMHBJdHFwS2FudldvdEF0NCt1YkdWNFhsOWtJd2xsZXhOOUUvOWprTkkxMmovQW5HT2Yyam4yUkdRTDV3Z0o4TG04TXllUC8zUFQvYnJZbnpkalQ0ckJocHk5RC9YdlJzK2NaMzAvaWtQd2U2SmIvYnN0WUtUNjFodVpkMjNqendHSXprUlBpL2VoQWpqUUJIMEdjL0sra2JvVU55M3dHL1FhVzg5SmRwR3VyUkUwSC9rNWtnVHFjNUR4R2M3Vjc3NGJsc0tFcTlHSmtCNDVWK29ZbjFNL0hnUWRoR2NRbXpPblNGTE1VK0pzWnZ2eFhxUHgyaHpKMkI5ZHpwNzBaRWVJdmswMng3bnZkSmErYTd5U3BsaERSQ3Z6bFFLbzBlaW9idDNKY2ozNDlqQWJQWExaaFRWSy9leFdtekJJZTZVd3Boc3ZmTWRld2xnRFhxNERmaTNTazIzZzRuaStiaHU4VkJGUk9zYisrTHhwSHUxM1pOdUhHTnZ2UUZma1V0UU5HdGwzZ3g3RFhkWjlOekp2cFc5M2ZmL0RHT00xYllUQ0dXR1B1aDB2NWlSSWxYa29LcktIN1EvMkw3NDlrRE5kTmhLVVdrbVlLRkFmOGwzajZFcGkvUEw0bCs2N1lvN2d1Vmx0enJXVHlIbWZnNy9nVjdIOXRQU2RRNHpqb3VGY05WQUtRcmhIZi9LNEhicjAzZWRpOGU1Vm54bXdaMlFmRWxJMXg4YjJvRFBBNTRKVEk0NC9uYWRuSkltSmx5ckxsNmxQWXBpelp5MjJreVFXZ25qcC9MNWFobW1TUnBxeVFMS1IrNDVKY3RDaUlrRGppYlk1am5ReGVwb3Naei9tandmT3ZmWGhNNWZseGlqWkE4MWIxUGNSZVNkVmVaM1FPRlRINTVZdjhOakhzZFBKS0lIdFNlNVF5Wmx3VnlEWkNZZ3hTWEdNMG1oTkcrVVNOSG1ZV1gxajdhK3NiMnpNUUNTSFlOUW9DUU1qdUtmMTVnb0paSUJ0ZzZQdFBDZEt3dFhvc2cyMUs3R3phMEljMUdBL2ErK0NZMTRjay9tVCt0OWRHZHRPYTQwYys1VmdoenNMZkE2N2twMkhxWklYYzkvZjFuNzN3MzJZMDdQa0s2azUyc2VoVzlUSDU2LzI1bUE2eFZyWkR4ZG5mZlJmbGhzanViQVQyMHZ3eFJuU0QzanU4ZG81bVgvd293RG5qRkp6alFyN2FoeWIxdFJVc291NlRwRkxta2Q0UFdSK1hpVTJwdU9jMTRRUXpzVGVWM0loWUt0c0l4U2dnZk5jYkx6MTNObGJaVzFROGQvT3dwOHNaMDlRaTk4ZUlzY1dzUTN3WFZVSStsdndhWDlNREJvbkdBcWRTM0gwK1BmeGs4em54MU9mcGp4MytsYkd4SDRyZWFlblJzSFVZcjRMWCt1SWRFV20rRDZCOUJ5UWN5TFNsV3lnKzBtVXE0VmR2eFlmVFhzSjdOM3pOcnJSbDZiQ1Y0ZlhFb3RkK0QxL3Nsdy8zcHZtNUdFM1dJbG85RXg4b1hlMUh1d2JkUi8yRjN6b2EvYzVlMDJhNno2TWRMNThhQ1JwT1VxVG5TL1h2bisrRDZnNkhvNFloNnZsbDRGT2NPRVJqcFhtajZKQm1qYlZhVzladzZsRG5OTXR4YUZDaW9sbis2N0ZQc2JYTHZKWnBKWkJzUE5BOHJJYVZZUndRVXd5aDNpdmwvU3U3dDNVWG9Fb0w2djNDamdPMnAvYncrdlNuNkMxQ2wzSmNWeUQvU3BmU281UjM2RDdwN0ltVXZzWU9RZUIxQ3BnL1dQYlRNOXhIRWROdWVZTDhQYzN6eFVUdGoxNVRvSmI0WTVqenVRdVNLMkJOTDhuaFNpbzQ2ZnNISzdZQnVwcjJldHdYc3pabFppRkVvS1EvTnI2aWwyZGVTdnNTMVh6cTN2YVNJeHRLK3ducU9jRmpwbTRFcjJ1cGhTRVhDOHlJN0RUL21PdzdHUmpTcWprT0xidzJtUFBBVVFxeThpWnpsK3hIWDRXWmgreXczZklUWWU2Y296MEtQZmRVZmJoM0JjUnBXZkVlVUFxU1lTZUhodnRkZVE4ME5vWDFGN1hualF0NnA2RHZwcUZzclhDKytCaW5hc21OR0RHa1d2aXVOY2RUL2Z2aUltOWREcnpYR01SNklsRXhCQ1REYW9KMW10ejdFOEQ1cFUyMzE4NUQ3cjRQU05YL1lGdGt0K3YxNGFiYTVoRjdSSUlGNTY2UzJ4ZmlHMEFPNWNzZkZ1WjAzdTg0dXU3TXZoNngwalh0cUdtSE1sWloxSENXbS8yTkg4OG1vdkgvUzg2eTA4SnhGTE8rV3F1YnhCOEtueUhZZUpldStwYjVJZ3hTcE12L3RRU21jMGxhL0FRUjZjRXltY2E4S0Yrb1d2SGlJaC9BYUd3djdJM0pZRVEzRGREK0xmd2Zob1RENEJlUEw5dmIwQjBTajlra1R6YTFXcW9iTTRtS3Bzenp2WGJXRGRoNit4YS9ZVFhsckY4YmJtdWFDN3hTZzM4d0Zzbi9iQmZRREhXNU5rZWFVL04zWEsyNmZ2eGE3Qkp4ZGxYNEZqT3JGdFNqNjM0RkF2UEJTSUd5UE1UOGpXQzZTVEVmaVNmTnVnWGZjOTQzSWlJY0ZsVExjWWdsTzJGSjlrSllNUGtBY1ZHYmRkaFg3MWFZejFaTzNlM1VheFd4L2EvSzFrNC9vRHZRVTdjVmJFZHd6RVprRkgvK0t0dFV6R1hmMnU3Uk9wQ3VpMVU5d0hwSFQwc2FmOW56TWlFU0grQ0pTTHdtNENNNmpnOHQzNUwrM1pwL1RiN1VocGdVNDRCOUdRbVBZOWc0NWN0MWxPQjAzbTNkdVRhdFY5OVhRUGN2dCtsdmhKZm5nSDdtMExnbURIcTM4ZitoS205UjdLNWpuUWxmeUV4Q3MvNldKNGJtL1B4aWJLdG5SZWtUNXVKS0RDQzM5azB0ZmNlaVVzb3NhNmFoUkxnc3pxa2R3UDcxdVZaeEd3bUc5OHdmOXdPSGJ4V3pKL1g0dHZJdFRMYkpTUS9EQ2ZRa0tjNnNSZUtHT2xtUm0zRzVaaEgwc1JJVjE0amVxOUtuaXFMWEF2dmdRVEh3Vk9TeTFrU24vcEF6ei9yNjRUMHZ1Y1JJYnlGZkZXZ0Nlc3ptSS9QTzZ1NkJwRHdSa0RjaDc4L0tzbTk2SHNOZEd0TmFuYmowbzUvZXpzOXk0cDNCcHZSVkMrc3gxRDR0MHNpQ0VCeVVIVGZpNzZlQ0lPKytZYmtzQ2JHeUhwOW9wTC9vQ0pxdzJLWnkrY0tXeCswSGpUeFhYL3R1N2ZFVi91Q0xMekE5TWhxRnE2c0dHbUtHSUkvYnI4aWNwOVhRdnBzeTlmOGxPQ1gxSXV3VDBoNzQ0bE5ZSE54MFRjZ0pIRGFPb0phT0lsWDJQdDhQLzNkcWlCRVYxNG5nL2ErQ3V4QkdMdmx1OXAvZlkzUTg5RGVFOXpDOUxLUEJURzZrVVJwa2tTc053N3FWdzlQRnpDcFViQ0owVnZ3TS9xdnhlWnRWY0pTWHlCMVpnaUJhMjM4eVFCdkkyeXl2cFNwMGdGSmphL3N0ZDh0UHQ4V3FZQTVwRmZta2E2dHduendaYUJ0NXZBNmlVQi9SK2xQU3VxYitmZjU0L0U3NFpPZSs0NjF4bUVlMHFkekJ1a2R3ckl4Y3QveGM5ODEzd2FMdDlsZ01kcVh6d0o4Wi9qN2Z3NVNLTFBpYTg1UnFzakRaLzl0TU4vajcyVHdPMncrY2tPaDF4UjhSd1NZTTZRMEYyK3pGNVk2VEtHMGdLK0ppcVhjMzh6SjFvRDNCajdLZ2tJQzN5TWxVd1AzU2RRY213eThiU04zTkIvaU1la24rNHUvWFdraXRBYmozNjdxdjMydGNHMi8xRXBtQmxrQzVMMHFXM2hRaDltdkFIb09ZeEs2ZGhLdWx2TmhEZEowOGp4NEhISURJTnJubmdmZXhVbVc4Tm5jK2hNb0dGd3ppMXhqNGJ0QzdYbnhuTEo3d3Z4VTM1T09seXN6ZXBQNERNeU11Ym5zM1pady96QzEwNGt6cHZOY0NTZFdRdjNkMDJSSGVkeFVwTzlQMWxUeC90dklPUWdCbmhzQy9UNjVoclpCR25sRzhzNFAvMFBYZWZtT3FaMWlseURBZStKYmFSYVlHWFB4Zi90c0QrQnRqcmN3N0E4S3hhNjBxYVprYkVmVmNhek9JWGF4dTlVNXJ1MVgxWk90ZFpSaWw1Vm9WUlQ3NUxQbk9vM3l3TEhHU0I3UnVaN2g1OTNqYTd6Z1ovdjJ1QmwwRFJsZnkremkvUUtmaS9WcmtETGVXRkoyZnBxczZQTVZOQUF3WnYzTkhHaHNpUDA1QnRodDZRN3d0YmVCQS9aay96ckIxNGUwSG42bWhJejFObnF0ajJrY3BxRHhEdnY4SlFjYlkxQzdwcEk5RGVVRE91NzI5aXFFZVFMUHNQR2RLRUdwcFZQK1BQZ3R1UmFGSTYzR3hUcDh0YXZyMWNpSUc5RTUwdmZPY2ZqZ1NmYVBrNzh2UE9ld1lQWVZRcE5lSjR0NkhSR3ZjZGNWOEhNc2tIVEl3aVZvcE1BejBKQm96dFprTVJibjF0Nzh0clVIUisxcVZMVXY4OXFhbWRENUsyM2h2dFlHQWJhUW5TMkQ1WXNFYWI4amt1M2NrMnlsdnIrTlZaZ215Nm11c0hGNUtOWVcyQnV5OWlJOFR0L0dlRXpnN0REZDJqVklPMDJQdHRuVDlWWFJ5NlpyMmQ0RmRDNURLYzdDMVJqMkJuS1NIWXhYSDhZOEE3Y3RUWmErUzlhVVc3K1g0TG5HeW5jdGVGNUgzdFRzMkppc0gzRFB5RjZFMGxIVkpoNy9VV3NzdjJtTjJTaU5Fdy9iNi83eUwxMW4zLy9CNjZ5QUJMdWRzSUIzOXc5anBHczdGbnErVmlDMWJ0ZFEva2xyMCt6ZXREYWR3QUg5Ti9Lc2tQcWtFS2FxUFUycmE0MzZyZFY3OUkwTU9iWVE2TGFJeis1QjF4QURPbmRHZjFzN3YxOG56SmVsZTBBMjFyNm1adXljZkFGL3BKZi9BODlnN0xmdlhObGZFOTB2U0RtdUNheklUenpaeXNMNWJQK1BXcE8zK1lNOWdKMTExVHJzTEg5OEd5MnN0NmZKWCtvYkhzejVQOHFHdmt1cCtRUys5dXBKU2g0QzdLZ0dJVUFqeDRxZWFFeURkSHZsTzUybFJmbTh5YmpDZlJpa0NQNEdkQ3F1R0ZYM1BaSlZPcTlrVE1MVVhrYU9tVHlmL04yVHRJMUg1Z0RoK0N1VXJlOUl0cjVIem1FelNFUUZQNGNuS1Jza0c0U1dDOTZOeGo0cm1vcGpjVXhYL2JNeVh1UXMvZWJWeHJCY082YUE5MTMxbVNNOUVSQmR3OVBVM3ZrQUN5T1FUS0RMMDgzRWgxYVV2OFZhelVmZGYvWmFEZWtjdUVSWEpvK2NUZ0h2ZDQ3YUVtRGZKTStSK0pLOTgzdVVxNXo0VVBEY0FXa3IyY0hmSUphMkZiYzJ0c3FlMm1yNi9rYmk5KzJGUHozNWUyckdTRGZKKytRRzZJUTlwNHJ3dkxJM3FHdEU1R3d4TTZRck9hRk1BbHNuZWM1QjlDY0dMVXVweGRsWXladk02VmtxMTlaaTZTZVNFcGxrRXozbWVoeTBqdlFEV1YvTEF2bzlmeW0wQy84dWNmYTBPT05IejROaWZYN3ZmOEw2QkIrQ1VsSlRueHVmUjU2MFhhTTBwSE5abm5lSTJMWU45cS9KTXh3MnoxQ2VTQVR5N0lQOXEvdFphNTVBdEdsZTZiVGNkVFcyZXBGcDY1UXJLb09WR0hHc3I0ZEw2OHR6ak0zSldqa1hReE90ZXBLU0J0MXNRcnY3OEpmR1BIUTlkYWcvTWh1c1FqakhSL1BDbDN6NHUvaVMxUnpleXluZEQ3WTdTN3JmbHIyVGZPaGp6ZWM4MnpJcFZYS1N6K0ovdU4zQnNwcUhkTHVERFd1UGZVMzI4eUptSWkwTlJhbk0wdTFWbUdwTFdqWXJXL0xFL2Z5VmxsSk9jbzJ6Sy83czZmZlM2dWNzci83K1hkLzd3Tld4SzBzeGFsUmZlN1hTRnpuSHI3UkFQaTgxMDZKd01GKzNCWURxNWdNT24ySjV3YWNnY0N2Zk5kYllSbHp4TFFyb1BhVkZtUGw5eU44QnZPT3AvOWd4SjM5dExxSGlXeHhHK2Vmc0szSjJpMnMweDJPcWdxOUhXN3pXb0hPQzdhZ29LdlZ4MUhKZnNvVmFycnA3T2s5bERyeHFmMDgvaC9MMEhKN2xMWEJOQVVsUjdqbmlhK2phTWRnMmZmbzI2ajUwc0YycGxMQTNVSXFVclNUc0xtZFBBRytkMG5Ja25rdUEzdEc1N0pTUUZsR1pSNDc1MDNjdFpHaktLN1JuMkFwb2s0VFluNFZ5OVBMTVhqam4yeGgvdnBCN25aVDgxQkwrb3ZINHhyMzl4M3dPMW1xTTk1UzkvNHZ6K21SdGZ1NmF6Y0wrNk9QK2NOWDI5MC9wUU4vbEcwNC9QKzlEdEYrUEN5VGJ1NmkvelgzWEZGRi9yUHovN0gxOVU5czQxL2RYMGFUUHpQWGNNMG5JQzZHUUdXYnVsZ0pMdDFBYXVoRFlNTmNvdHBLb3lKSlhrZ09oMCs5K2p5VGJzUlBiY1dLSHNydnRIN3ZFTDlMeDBkSFI3N3pvcUg4VXBJMzNyRFBhekpEVDVibVVhQ3RTK1ZiVHRaaW1FRW0zNmVmeHkzNDlMcVJ2djg2M2xNM1Ayak1wNHMrd1JmVFphei9YSC9ZdXhERG4zNDYzZ3BXSDdmZWw2OXNsekJMWHFjLzJUU1BZaHFaeGJiaTFyM2tRamtOb3o4MTZvMzc3bzA3aDhJK3FVTFpUdGkvQzBXVXRYSjNTRTR2eEx0SjJ0cEsyMi83N3grRnZKTFlGeHB3VDF3dDlJMW56SVEwRDJUZWQ4RHpkeFZqd2dtL3hRN0p2TVRLZlczNnBOa1diTHIxVGtILzB2YktwOWJiNDJMcnpXOXgyNlIwbDJ1dlJMVVIrMmJUZXMwN05vOWRlSWJvZTNPa3RQUityZHM1T1QraXQwclYwWFoxeFZocEdlMFhyMnV6ODZ0KzFyc1czYmM3WHQ5aDFjakF6cWRCTnZlMDgzUDUzbmJhZHRXT2RPY1orR29WSDJUU0QwcTNQL2FPUEI1bHlteGVqdGFMSElIMWN3bXBaYys0TFhqbm5udS82dllheTRmcXRKMTFpcjVndXNGMzdkREsxK3pxVlZQdmRkQTdTb3M3S3RGdlBNKzNXcUQ3TE9YNysxcTM1RnJmWWU5K1VuZXR2V2FWUHh0ZldQNWRXVUhwYjJhelg0cUhmUE5CODY3ZjBtWVF6MnprUnZ1OHdseDBiYkhsWXdEQlp1dng0cFM1disxc0VtZ2Y2blBhNy9rV2hkV2ErQlNvOE14NUg3ZVFjL3FHbnRQaTNQbGUyZjBFc2h5enF3aHh4SGUyUE5OdjRYdzNHZWdneDF1ZWoxK2NueWhOejlHMVJ6ZGZmcjk0eGVOUDVadEpqQTZ4Z1NpTDBXeGRUaTM1VWE3T09EUmJURWZLdE9SckorQnhYK1Y1S0xKV0E4OGh2V293OHAveW14c28vNmJLQ0NpczlrWjhydytPZklzTTZCdGZXMnd1azM4YXpIWlJpOU5zWXptTWVudFpMTjQvWXlQNmRPeng5dXJUVTgvMmVUL3Y3ZzhMKzAveHpSSTliSkdWY2plbklkc2gwR0tUdHo3SmwzcUxYd3ZqWk0zWCtVWTdjQUlNMW1zRzZkcDRSdi9vWXJHZGhHWW9ZQm82TmN6ek4yK1Q3TG0vdlVQYlA4UFRFSGVMM1Y5ZC9QSjBzcG5zSDYxczJydjZqR0s3VzVTdisrTWt4Zzl0LzFGcVFXZExqK2pFbzNXS2QwVWFXdk0xTGFlU0xKejFkNEVMNjlzTlNxYlBYZ2crZXJXM0lSRGsyMWpweFJiOGNSS1Fja1BGMTZQSmx2ZEdkYzkyNGJVMUlwT1JURmxiTzhFWDdwZloreXgyTGZMcVlsU0k3MzI1dkx0aFBqblB2enVQYzUrMTVIc2E0Tk4vZHJUa2Z2V3o3UEg4T3BpOHZ0NjBUTlU5SFBqMVpNdkVNK3k3WmJMMk0rcnZNMXVkK3F6ZTFXeDB4Yk9tNHBOOS9NWHZwN3ZTZ1BYU2VwcWEwN1B2SHUvN1pPUENOcis5ckdoZGFFNzhFSlNiNjU2OW5YZHlPRHR4T0xEMS9qbVpRTHRUb2plc0QvMWpoTzVLSkFSM2loVnYxdGI3NXVJbnZaaW0vYVhGZTNmWHYzRkxzTkwxVjhNSnNkVjNUQi9ENXFwQmV2Z3JLSzlxdGd4bHN2YWE5UGwrYWM5MXM4by9OM3FoSkhCdVk0enMrREZzZEI5NEUrVUk5Y3VlY05JZS85WUw1b284ZTlzZVc2V05tZmtKc0piM001c2VtMWM1Y3M3SGR2K2dVc0dkU3kzOW02VnkvNUdZRVoyNFNENG4zSDhoWnY2MWs1NEpZN1l2c3VVeWp6MjBVOTRqbkpyWTE5aVlXdlJnTmIwNTJzNzdmTHd1NzdweWNuUitWTXllRGtxZmF4K0x6elpRcStkaDRSVEdPeHNYZko4YVJCME5GZmZhTDg2WUk3djVyMk5JK2dXSVlhMWwvakt4MlQ2MUx6MFZqaS9ONXBuT3VabnFMK1FaemZxbEVkREw5Wmh6cHRWZVFyd0xlTkYzN0tKTHZyVXN3U05PL3RuSFd4SWZmaXVVdmZMbCsvMUdYTHU2Zk5PLzZPbzhCbzZzd2orMjE1SWsxSXprM3UrV3RyeCtKMVM4amQwSG1XVk5OK1ltd2ZOT2lySVhsSnVaalVkaDI5dnRxNTdhZForZkYvQzd2L3poKzJET2xocTY5Mi9iRHE4ZzMvTHgxT1hwRjhXMW40bHJ0M3ZTdS9YRXl2RDU0c205T1BQdVVpTHVyOGVPbmJ3L05UN28wbFMrTHAwL2swOUg3MmJCOTNUQmwyYkxsc2QrKzBQSFR1OTh1UnJmMCtodHNYVGN5OUhmdUdDaHFTME5EdjJBdTE3ZnpjblNoZjF4RkdLLzV1ZnNaVzVHOURzL2I4QUdWazcrMWpnNE1qcy9Ja0xtRk1TZ2FXd3o4bFNPRkdhL3o1SytlTlFydW1mbHk5Wldac2wybjVOdXRPYnAyWWgrRjhrV3NvRndQZlRYcmJLdk1IS0Q0dnBrZXVXMFJxWTgzZllHOTNVc2xqZjJjazh3OEI3K0Vzam1xd3Nvcko4MHk1TVRFcnIvbzQ2N3ZiazdrSzdLWnRpTVRMK2hqbnBkNnUyN2QzWFRVT3Rhd25PdkpNTnZQUExWT3I3MU5iS0FnTm54M2MvSThiTzI2NnUra2t1aCt2c0lvSFBQbWdiWTM3azRLNFQ3VGhyRXJmQm82QjZOd24yRGUvUDJ6VmtHNXBuNUpNbko3YzhHaXg4MzQ1U1dEMG9hdlJ2ZDluc3Y1N09Mb05lMUZXYm0yUmtxaXZtTTVTcWltbEUzVmU2Ukhmbm5BWjJWL1pKUlFmVnl4aDFEM3ZiRGUvcTc5VXJUeGUrWEgvWTlxeFdKMGhNZVY3dmNLZExINkgzcVNITDdqWTFIcC9sbXAxVGdTakV6UklYcUNqa3ZRWWJQMXR0Nm9OK3JOYm11dnZidGIwVzFBQ1FuVGpYaXVEU1U2b3hMeEtTU1ZicVVsS2orcWk0MUNRdGhqalREbURxSDFVT05vaklYa3Mwamo3WGFuMDZuY1Z5dllnV05VNlZZV2J1MUl4b2pZZVlhb2E2TXBJaldJOXZmYnNMRUxPMFByZjhVRXRqcDczZWkxZzZGbGRmYmVkcHIyd1Z2NHRnRWJiZFFaN2JmUUhyUjNXNlBHd2I2TlJwMjkvWU1PUkswT2JMeTE5KzIzbFdvRkMrRWhYdWxXSmxLNjNaMmRDQm43blYzMUJITVJoNUp4OWZVY3VRUmJVRlM2elIvVmlrQjhpaTBrMUoyUVJaVTM0SkpoS2dXUUV3U0dIaWF5aGludzd3TW85WFVoSWJYMTlRbmtVdFJCRDdrRVdnZ3NzQUU4WWprQkVFeVlrQUJTRzdpTXkvcUFXdENGUTB5d3hFaDBCeFNBR3NCMkYxaUl5NW9ES1J3anJxNEMwMzRYZk9mSVpWMHdxREFMeDc5U005dFFNYWhVQVlVT2lyZFRCVlBFQldhMEN4cjFacjN4d3pUTUViUXhSVUowd2ZkSE5Kd3c5aUM2NE0vN0h4RnFDUE5zQ2lXZW9wbzdMa1JQcktWRWlreVhMdkhHbU5hR2tEdVExdlJyUmZwTmFDNmpjNHRnNjJIQ1BJRnFnZEFVKytpbDVqSTY1OGpHb3BSKzR5MWxkRW13UklRNHBYUzYyRlpHdCtoSklrNGhxUWxrY1NSRmtXNFgyOHJvZGdvOUltdEduWmJ5eVlrTkpoRHd5UGdEWWRDT1RuUUhZWUlGZ3R5YUZDRWgwa3ptT0E4NXNpWlFGaHRndjVHRWppclZDcUp3U0pCZDZVcnVvZXFDb3BYSWNRbVVSdE5tUHVseGtxVExkenU3emFaYXB4eEk4UWdKV2VsV2FyWGFnTDRCVjh6akZ1cUNaNGgyd241MkF0V3VUOWtmVU9qaTY0RG9hWE5BSHpDMXUrQUNPa2k0MEVJRDZpQUpiU2loSGlMendjOFExWUptMUZWSUtaTlFZa2JOUUFJd1FjU3BpOG1PV29JVkVUV1hFV3pOdXVBQklYZEFNd21FTHM2azdjcjAvTTZ5bUVkbEtvSFF4Y0VGL1NYNktwWGNjMWIwSDhockdVUkVKOVA2bE9RYXFweVVSTWNyVGtua1ZpWTE0Vjlsa0JNMnRobG5GbWw1QTc1T0VMQVlsWndSZ2pnWVlVSUV3QlRJQ1JiZ1NxdEFqVElVUlBFWGRXQVVsTWUxNk5iVHYwaTl2UHBMYW42eld4enJJMDN3T1hSWERuUE5SMldad3gyKzd6K3MrMVo2N3lXQTNpTFNTNEY2aVlwNXNFSTFEL0xpdlZXQUx4WHhGU1pyQmV6THhuMUZlODhGL3JMUlgzRUc1SUNBcVJpd2FPK3JnR0FHRWl6YTlXbzRtSUVIaTNhK0doU3VRb1ZGS2NnSkRXUFlNQmtjRnFVa0V5RW1RY1RpSTUrS0V3ZDBVQ2tJaXk3VkpTRVJsZGVNZUE0NkloQTdXZWdvOUYya0xsZ2JJRHZoSWtzL0NTMExDWEhPYktSVWFROUIrNFpqaVQ1VEM5MnIrOEg3UWJzYy9lVWhJWU9mQUFqSk9CeWpMbWllNGhXc1VmOGJNZTZVeEI4SDJSaStkcVkwVm5KRkRYRUdxdUJEYU5XaEp5ZU00MmVEZ0I3MlJSMnpuUWplSUo2UWlQY1lRWm1TRkYzSkI1UjdKSFRkUUJlZmN1YTU2bnREWWdKbTFqRzdEejQwK0hEd1o3UXgvL1lVOGFHNlJiQ1FWZkFJcFpxeXJ2cmZQWGdER0NVelJRb0kzNXdCUzQwdW9Balp3anhZQU55V3hha0k1azFqMFp5TWJCNkZ6MVZCOENlbUNwQlpXVHk3WCs1d1VCbFVFdG9QSlgreHRUR1NDYTJnS2FKUytGeEphTTdjWDJqSzRnaEtGSXpqY3FQUWRyQlFJK0RycVNqbkUvcVlRb0p0S0RFZCt4QXVodTdGd2h2YXdPMkNQMlBqc2xyYTFqWkxqcFE1WXZsSTJrWGMveVQxRzBxOUhGUHplOHdobGZVdEMxNXQzdUdBd3ZHWW83RnV0dWNSWkF5QmVXdFhTQkhPZUtCOGFzQlJMUGdFaDRqTUZSSUFpU0s3RXpTT2FwTFY1bmFaTWk0azk5REsxVzZaaysreHR0NndBSndScEV3N05FVjhGdlkvMTlaYjUySTQxVjUwSW8rUnJJTFlwS2tDR3hFazBYM3gvc05PZDRTRTBsdnNPM1dPdXE1SVV1SGhnSE0weFNJeS94SS9KdnlLRjF6UGxEaGhPczY5ck5YbUNFREpYdytOeklydU15T2pmL1ZZZ3BSbHI2SENHMzVUZXNNWHJXVGZpbUxva3NPckJPZkRHM0NteElFUVRNY0FVaERBZEgvQUJEanFmUkRWNk9jSWJkaUhHanZ3c0lnNmVFZG5ac0pxaGFlalo4Sk1ZeXdBK3N2RFUwZ1FsVUF5MWErdmYycXFKVnJmNmdEUDNTRGxqbWZzRXpZYXlLaXJiaHZPdXBJWkdZVTFwYytNU09NYmNETG1aU3pEei9nU2JJd3QwbHZrYUt5Zm44RmNwZlVtQ0JJNTJaQzdLKzBTL3hpM2ZNN3Y2RkwrZlZBSmw3bEJwZnZub0dJeHhtMU1ZOHl1M0ZjSGxSaWlOTS9HMm8wOTVEOUFFQlRCTGIwaW1zdGpKQWVWNnFDaWdLZitRMlBQUWVYK3g2dmg1R3EvZmJsc25QZjNVbndzQ0RGV2NqSmRGaE1ZdUlINTdESWh4eHdKeUswSm5pWWFOZnJTRy9BT3VBUlN3SkhMdUJRQUFvNGt4QlRaUUpFdUpPUCtxajFoeEZiM0tYb0VQaFgvRVpyNHVqL09VVG9EQXY0aWRZdTZZMFZsTlk0T2pXb1M5OVdZV2Zram9hMjVsN2h1TVdlcG5lRG1HaTFxejIvZC9KZTVRbktFQ0J5S09xWUxyZXRIcXNaVDdFZGlqU0daMkVlQmdRcUlyMFo4NGlFYzl3bUkvSTY0TFNOWGxhbjFDR2Vxa1FtVUhrN0UyekdETnMyU1dEbEJpcTZKSzJmSWVqcW1GS3RuQmJmdU4vTE5sc0dNdFZtUS9lSEJYV2piS1RaWm9veVkxTGdNYzNPTlhsMWxFcUxIVEdmTGttRzRXWDlEYUQxNHJvVGlvWkF0bmVJajgwTW9pVjZ0aEZZU1ZyNkVSczJLdHNVMmt4eGcwTVZKL0RHanZyMXVBN1B5SHJ3QmtnRnJncXdIcytESUNab2JuVmdBN2xHcXNmT0tTYnFoWDlMMEx5YnNVVm03V2tyL0k0QzVxUTFiaml6R2JRQTl5Undvc2VXelJpU0pjT3BncFlpUmNWTTYwQTNvNEFqYWdFQStSbUFLaVljRVlDT0FJQ2NZY1JENlU2b21tNEVCczA0VFprSGlSK0pUUlgwam90TEh6MFhNSlVoVFBVSEFFNGlML3hobHBXa2JFbVk5aUNvWU1RN01UQlQ1bkVwRmFHTFl0cW9nVHQwamxoUG1TZDk1NkJGVVZRVFBBT1FJdUl3UVpKZmdNYzlEblZaS05TMWZQbHhYNUFsTWtGbkVGZGNlSjlpYUFKZXpJVUdPQUkrSUl5QlFZSDBsYXN2VWVlb2d5YkdWSWY4dXM5T2szeE5JeVoyREhHWWloQWtRTWhkalZCODdoSTJOblBnakVLYmlVUFNrQm9ZanBJZER5Y296UklZS1FOaFk1QWsvWlBTY0VReng1VmIvQUNOTWJhRVRpQlFDNXI1L1hwSDBnSldFYU1ybXpNamxCYldSUzlqTVVWcEV3VGlUekxlOFlxU3djeGpLWDd6VmIyeVkwc0lxaUtKd0tlSTFSRzFYWi9kc0E3SUVXcnNXOXJlQVlHdzBnaDZSNlFER3hzSmlVOFJuR1dvNytBS0NyZFFWNXNFYklrNlJUQVozdVdCZFJpWmdhWXpLaURPVGFLZ0Z1bTU5L2ttcUk0czVMcU9JeXE1eHNMNEJRb2Rzd0hCbUpwcCtYODF0Nkxwa3BvVzlwejJ4RERocXpaZ0grUlFMYkdhSkhZNUdpQ3R0dEJPSlZkVWRHNkFubDBCTUJVQlFxYWZ3WnYyRmtHamFXckZPSit1Rk50WnFlWVFwSlBoWm1hRHgxbE4xYzhtSXVVeGt2ZzArcllEaXkyTmRKdmpmeGdlVkVtYjNQUVhRT0ZoRkZZUnBXWE00VVZXenpjOWNtZXJNRlozYm9CODJmb2FOVGYzMTE3SFN1bHBqZGR1OEU0cmtJK01QbUk3VDF4TC9HWjJ3ZzFHSkp2RXI5UUtWQnA5S3lTVXBiTHJsTkpSVFNGdXZrVmRzd1llbWRKWVp2OVZJVjk3TXB6WGRXYmw4TDVsSlBVRmFmcDdrbm4rYjJLUmxQcTBoTjZXRW52SWtZNndYeTlzMGJKcWNtN0hjOTh2bVo3dzRrM05NMk8xd3VGaTh2eUNMU3dqOTVXSHk2Z2hndWJ3dExyVXZFaFBLdzdvWGw4c1M1SEdMa2FNY0xIc2hSbTJQUFNWNnJWYXhhOWw1Vll2Nll4SzlXT1Z4TWNsMXRnRlQ0L3UzUzkzK1dqYWZYMEkyNTMwVjR1WFdzWFArOUxCSTluSFo3TXVSTkJicC9lK1lrTGRtUXVQMjVmTW5KemptM0d5LzBRb1RibnNTL2xhQ1ZGZjJVbnM2SXluY2VHQnVUNlIwZzIwSDZuNFg3RGVDM3hMeU1aS1grcXA1TG52REdPTlNiNExVSDdjeEEveG0vcDQ4V0dzN2Y0RzVzZ2tIWXEwbThTR3kxWDdPaXQzZGRoSXZ3bWMzbUFqUWRVVkVlM3dJUGFFYlRZaVZJWjFGU0JXd0xnZ2Vka0ZUYzFKeUtORjQ1cmNqWnk3cWdoNHkzZ0x3Qmx4OStZUWxDcEx0OWZZNFJoRjQ1RmlhZU56Q1VDUnQ3TWtob0FIemdsYWlERkgveU9KV29SeHRBaEIrdFA0UjAzNFh5MDhyS3JqamUwSk9PYlRRSmVLWTJWZklZdFFXWGRBTzU0ZXBydUlMOUNkTUgwUVhqQ0FSaW1Nd0VIUTljTUJpSHJFQmt4UEVIN0ZBZ0UwUjU5aEc0UGMvM2gvM0xvNi9IbC85OStxNGQzMTJkUHpmeTgrOXIzTnlMWTlqT1R0aVZLSW5HZmwwN3RGMzRvTFJIbU95Qy9RV3FQRGVTUGdMeUY2bjAyNkJONEE1V0FKR3dXY1gwYXNKSHNuNXN3SlpGblBjUzg1R21LQklCNkVZZUZSaUIzMElBS3E1Tnc5c1IxNEpKbE9FbWVxZkxsdldCVCtqYWxtVURNakhJdlo5aW1DTmkyc0xCS3NidFZvNDR3Ny8zLysvL1B6aHZ4ZnZ6byt2THQ4ZEhmL1A4ck9tTk5waGNtRzA1Y2RkYjBpd1ZXTWNqekU5VEM3QnMveVdtZ3RES05EaHpoVHlIWUtIaW5rN3dhYnJ1ajFjZnNWUDJLaEIyK2FIM1lQR1FXUDVHZU9XcTJHL1R0MWhTeVMwcytDdk9semVWcEwwK0FLYWlEN2lKL0RVMkdpVThLVWNZbHBUWXNjOGVkaHNMTDAveUY4NGIxQkplbmxGS2IvNFM0aE9sd1RIU0hwTUx1S1BBSk5zZGNLWjAxMjhBOEFJSTJJSGlDL3g1aVdVazI2b0ErdDBYa0JwL21CMEpWc2tMYnF5Qi8vQ1dYdnBML1g3amVTWGZibFo4ZjZpUEFrSnVmU1VMaG1pcmxhQ2djZ0NCNC9OdmxsZ1FRb2tmRUNnQXh4TXZTWGhVSFNmSXJuRUdGZnpZOGQ0TForWDdrWlFTdXg2WEhtMzRuZEhFQk9QbzY4VGpzU0VFYnNMbW5HT0VEeEZGQWxoUG1tYmhQckNIbEs2RjcwZDFwUFpnQTcxN3F3c011TFZCT1pjY3ZDU0hBSS91MG10bUkzekJmMjZWSWNnbEREWDY0Sk93MGxyYTI4MzNsVDZBcWxWdmxJUmx4eFBNVUZqZEN3c1NMUVErdXYwSWszUS9rekpUSzJvSjVnZ01STVNPWXRycXlaeXNhSms5Si9ObWRzRmY3Nzc5T2srZXN0RTJzOTFXRDVseGtiTFo4UytYYjFrMUVGVTh5YzNJaDAzNi8zSWJVTlIwdnFkUklpYlZPMWk0VU4wSHNGRmFrbVFURUtSNDhyWkI4eTc0UHVQelIxSzY4UHI0bWxUaWE2aE5LQmREQ2RIaVMwVkxNZDlmTGtRYy95VlgyZzRGUTB2TXVydkFZbVRxRGJnVEllNDEwTEhGclFtcUdaamJwQ3IvcG1rd1RaR2RYOUxnSllQWTZWak5GZGhnUnl2TjE4QzBDUVI4MU1nelFhRWJBUnFtcDMyWG1tb3B0bmEvK2ZDR2ozZFYyR2FWSjFRSHFwWm9pT0VIUEdtQlg1R245VGcrNVhDeWdNdUdla0E2d09YWEdrcmE0Q1hTRkIvTytBbFNsV3A0R1hSRDdGY1RzMlUyVVBXZy9DY0hiL3FhQmNNS3RadXM3WGJhRGZmV28xaGU5OGV0dXpHYUxmUjJXdnRqdmJmV2lQWU91Z2N3T2JiRWRwdkhiUjJkNGZ0VnFPNVB6eUFOdXJzN1RYMjNnYXJVQzdBdEVqbUw4RDBMd0ZNOCtKRjRqRGRaMFlRdEJHdjZUbTJKcm9LaXRRRk5Yb1BkNUMwdEhQUXY3QVRyY2Y3QzUvOXdtZi9BbngyK2d1Y3ZUcHdGcnozUGVoY2E2VnE3UEVGMVZVTmVXUzQ4dU9WQUwzbFRzUHk2SkdwYm9xckwvU2JWVng5NHdqNytnQnlkYVI5RGZRWXpUclpEbnlNa1ZzcWZseUlVdVVDYzB1UnJWOW9MZ1hOemRIUFB4SFBaVVE0Q3dDNlgzRHNsY0N4MUFTaHRJaG9KR1hvRjV3ckVjNjFmc0c1WDc2MmRYeHRtVmdwb3hCNEJFTmRod1hBYjh6a1A0b1dBTStEcXpZOVpDQmErSHJhaE1TZHdKQ3F1eENlSlNXUSttMXU1YkNCQ1JQU2RKT1Fxb1J0UkNXV1FRcWhTWWd5R1FacEdWRU9zeU1uaU9panpmeGpMQ3JkWnJVUzBsL3BWb0lQcVB6NHZ3QUFBUC8vRWtkZGpya0pEQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-31T03:49:51Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798688993"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: P3QGTFWC226SSJCV2NWWLP57SZ2BHMSRXS6OQO3OEMEW5FUL6E5Q
    zaentrum.io/values-checksum: febca7d407f5724119cf62e59249f3eb
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "399"
  uid: 2035a09b-9782-42bb-985c-fc9fbeb7748b
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-31T03:49:52Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "464"
  uid: 8b763503-6b74-458e-90c3-ab7a8b09d35c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: bb6e5e27ecde1d96e7ed341f52fbb1594e7219360c2bb375096f00d9110b5a2c
  creationTimestamp: "2026-12-31T03:50:28Z"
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
    uid: f04ac742-40eb-4580-9f11-67754438edc8
  resourceVersion: "922"
  uid: f81d416a-f762-4fd8-9e62-b9160b21cab0
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: a4d0f9366b9cb72461e67995f80e619fd4ac92e7f146963e51716585e7281576
  creationTimestamp: "2026-12-31T03:50:39Z"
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
    uid: 5b5f549e-a201-454e-bcd2-7d736f74f331
  resourceVersion: "1080"
  uid: 00afb5a0-74b9-4eab-b452-ba9d2ecd54ad
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 275fc0b0-051b-4f22-9241-3cfc37f9fdcb
    zaentrum.io/provenance: owned
    zaentrum.io/revision: VSIJ25NSRIE6BFIDVTIZ27VKTS
  creationTimestamp: "2026-12-31T03:50:26Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "918"
  uid: 8686f47c-f3df-4426-8dae-5b492d0e69a1
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T03:50:26Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "919"
  uid: b95c2e21-e095-4f8a-9311-8dae475e3626
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2026-12-31T03:50:33Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-blkbuegc7b
  namespace: zaentrum
  resourceVersion: "1057"
  uid: d0361f04-4d3a-4bf8-847b-1ae3e04d285f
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
    zaentrum.io/applied: 14dc3864a6f8d12d7fcca516ceea1a1bc5b688bc089528bfdb2d194020043e35
    zaentrum.io/owner: f04ac742-40eb-4580-9f11-67754438edc8/example-data
  creationTimestamp: "2026-12-31T03:50:29Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "938"
  uid: 0532f0d9-e55c-43ef-b26f-9d2974f9d8d4
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-0532f0d9-e55c-43ef-b26f-9d2974f9d8d4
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
    zaentrum.io/applied: de628ee47b7527bb6530fefbfc8faa0aa30fe25024814ba9a2fabc1398ef64ad
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-31T03:50:35Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1058"
  uid: 1f6c40a7-3fb3-4223-9977-8bf9f0d47697
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-1f6c40a7-3fb3-4223-9977-8bf9f0d47697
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
  creationTimestamp: "2026-12-31T03:50:40Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-699aaf8bda6536ef-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 5b5f549e-a201-454e-bcd2-7d736f74f331
  resourceVersion: "1089"
  uid: 49270ae9-06a2-4744-be3a-4e6a43a15cab
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 33d11d438911a191cb1e5754987a3a30acc25b470a8de68484edcf23c728fb2a
  creationTimestamp: "2026-12-31T03:51:10Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261231035110-017819
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
  resourceVersion: "1381"
  uid: dd53875c-8e67-4e46-8aad-5cbcddc985b7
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
    zaentrum.io/applied: b6e21577d612fededdc4c6c08ff246b480b63a44b3b8cf511a4e72cf1e3ceef4
  creationTimestamp: "2026-12-31T03:51:10Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261231035110-017819
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 3a86c1f6-2a16-479b-87e3-20d5b35c4bcd
  resourceVersion: "1386"
  uid: 207c50de-16c3-4398-bc86-e342ce85e7da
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
  creationTimestamp: "2026-12-31T03:50:33Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1004"
  uid: 86d3e30c-7813-4748-8bfb-76f1f8109b07
