---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1712"
  uid: 05431a65-ad7b-484f-b3bc-d97b99f8a49d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:34:50Z"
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
  lastTransitionTime: "2026-12-26T18:34:50Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "506"
  uid: e1e0eddf-ab79-4457-a0df-a94598d28e0a
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:34:08Z"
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
  lastTransitionTime: "2026-12-26T18:34:08Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1714"
  uid: 05171d8a-52a0-4536-b0bd-a2896805fa3f
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:33Z"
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
  - 3 of 11 CRDs exist
  - Deployment cnpg-system/cnpg has labels app.kubernetes.io/name=cloudnative-pg
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-26T18:35:33Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: external-secrets
  resourceVersion: "1032"
  uid: 01ebd700-326f-4e94-8ad3-9ff6ca33e9ea
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:57Z"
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
  lastTransitionTime: "2026-12-26T18:35:57Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "859"
  uid: 7ab372af-4602-47f4-a757-7f3ace353aab
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:18Z"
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
  - 2 of 5 CRDs exist
  - Deployment litellm-operator-system/litellm-operator has labels app.kubernetes.io/name=litellm-operator,control-plane=controller-manager
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-26T18:35:18Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1760"
  uid: 9a0b376d-0983-4854-8cc6-a0c7c598b302
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:38:45Z"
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
  lastTransitionTime: "2026-12-26T18:38:45Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: redis-operator
  resourceVersion: "872"
  uid: a3a8c271-a998-4a9a-8c06-482098158c6e
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:20Z"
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
  lastTransitionTime: "2026-12-26T18:35:20Z"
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
  creationTimestamp: "2026-12-26T18:34:05Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "1028"
  uid: e5495b70-ea1c-417c-8a31-26da19a2e308
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:56Z"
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
  lastTransitionTime: "2026-12-26T18:35:56Z"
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
  creationTimestamp: "2026-12-26T18:35:18Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "849"
  uid: 31d2b021-200d-4bf9-a622-d393790f2735
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata:
  creationTimestamp: "2026-12-26T18:34:30Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "614"
  uid: bae85205-e0d6-4007-ac86-582c73313a65
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-26T18:34:32Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:34:33Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:34:33Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:34:33Z"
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
  creationTimestamp: "2026-12-26T18:34:27Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "604"
  uid: 30bcdf93-0d2e-4cf6-a783-cdb5c62bd442
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-26T18:34:29Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:34:30Z"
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
  creationTimestamp: "2026-12-26T18:34:29Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "1765"
  uid: a6422c62-c7d3-4700-9fcb-ba0bed5e2102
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
      uid: 94fed7fd-98b2-445e-9158-f82351a7327c
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-26T18:34:50Z"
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
    lastTransitionTime: "2026-12-26T18:35:20Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:20Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 94fed7fd-98b2-445e-9158-f82351a7327c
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
  creationTimestamp: "2026-12-26T18:34:28Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "738"
  uid: 10b19bc1-6ca4-471c-844b-b2bcf9d2581d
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
  - lastTransitionTime: "2026-12-26T18:34:30Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:34:56Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:34:56Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:34:56Z"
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
  creationTimestamp: "2026-12-26T18:38:48Z"
  generation: 2
  name: archived-20261226183846-fccfcf
  namespace: zaentrum
  resourceVersion: "1789"
  uid: 55746211-83bc-4a55-962c-6eadb21adc47
spec:
  cluster: archived
  destination: s3://backups/zae
  secretName: s3
  service: archived
  storage: 1Gi
status:
  backups:
  - name: archived-20261226183846-fccfcf-20261226183850
    phase: Pending
    startedAt: "2026-12-26T18:38:50Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-26T18:38:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1786"
  uid: dbb0a30e-b3b7-4115-b17d-86975f10dce2
spec:
  backup:
    destination: s3://backups/zae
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
      uid: 0a6ed93e-ef42-4a6a-9efe-46bc611a256c
    ref: Cluster/archived
  backup:
    archive: archived-20261226183846-fccfcf
    dueAt: "2026-12-27T03:00:00Z"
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
    lastTransitionTime: "2026-12-26T18:38:35Z"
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
    lastTransitionTime: "2026-12-26T18:38:35Z"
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
    lastTransitionTime: "2026-12-26T18:38:45Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-26T18:38:45Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:38:50Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:38:50Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:38:48Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2026-12-26T18:38:49Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  datastore:
    mode: managed
    objectUID: 0a6ed93e-ef42-4a6a-9efe-46bc611a256c
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-26T18:34:27Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "1764"
  uid: bff0d794-66bb-4ba7-bd31-7e7f659e1120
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
      uid: 232e43bb-9d66-4ebd-bfbd-49b350f47253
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
    lastTransitionTime: "2026-12-26T18:34:50Z"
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
    lastTransitionTime: "2026-12-26T18:35:33Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:33Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:35:47Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:35:47Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:35:47Z"
    message: cannot resolve the host
    observedGeneration: 1
    reason: Unreachable
    status: "False"
    type: Connected
  datastore:
    mode: managed
    objectUID: 232e43bb-9d66-4ebd-bfbd-49b350f47253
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
  creationTimestamp: "2026-12-26T18:34:27Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "1768"
  uid: aa9f09dc-a916-49f9-a577-e2d277a4bb7f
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
      uid: f4c22498-435b-4aa3-b61d-04e1784215c9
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
    lastTransitionTime: "2026-12-26T18:34:50Z"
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
    lastTransitionTime: "2026-12-26T18:35:20Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-26T18:35:20Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-26T18:34:29Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-26T18:34:29Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-26T18:34:29Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: f4c22498-435b-4aa3-b61d-04e1784215c9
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
    templates.zaentrum.io/checkpoint: '{"uid":"1b538c9f-e6bc-4507-8cde-5c72b17ebb4b","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2026-12-26T18:36:47Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1234"
  uid: 1b538c9f-e6bc-4507-8cde-5c72b17ebb4b
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-26T18:36:48Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"484cd96a-5063-424d-9c2c-daa819e91590","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-26T18:34:49Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "736"
  uid: 484cd96a-5063-424d-9c2c-daa819e91590
spec:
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
  - lastTransitionTime: "2026-12-26T18:34:56Z"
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
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"ae2f4011-8eb6-46a5-be77-e74179640bab","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: 0dfb806ea9a883d28e53af0bde4e3a75529f3f3c26c7754fbb57fd66e9f71231
  creationTimestamp: "2026-12-26T18:34:56Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 484cd96a-5063-424d-9c2c-daa819e91590
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "755"
  uid: ae2f4011-8eb6-46a5-be77-e74179640bab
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
  - lastTransitionTime: "2026-12-26T18:35:03Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"06977c0b-bbe7-483d-a4ff-b2049bf0de05","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-26T18:35:22Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "1064"
  uid: 06977c0b-bbe7-483d-a4ff-b2049bf0de05
spec:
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
  - lastTransitionTime: "2026-12-26T18:36:07Z"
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
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"e17fe989-aeba-4a67-955d-524005b80ecb","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    zaentrum.io/applied: 8141bc4c2fd7d16fe6faee755d1c148b5a9c9250661646cf62bab56d62cffc2d
  creationTimestamp: "2026-12-26T18:36:05Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 06977c0b-bbe7-483d-a4ff-b2049bf0de05
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "1088"
  uid: e17fe989-aeba-4a67-955d-524005b80ecb
spec:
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
  conditions:
  - lastTransitionTime: "2026-12-26T18:36:17Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"a069f354-d97a-4984-a47a-61fc26f53536"}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    zaentrum.io/applied: d50ae0901c0a9a377ce064b76bbf640c6bb27877443a247a76be0619af2aefc2
  creationTimestamp: "2026-12-26T18:36:06Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 06977c0b-bbe7-483d-a4ff-b2049bf0de05
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "1080"
  uid: a069f354-d97a-4984-a47a-61fc26f53536
spec:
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
  conditions:
  - lastTransitionTime: "2026-12-26T18:36:14Z"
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
  creationTimestamp: "2026-12-26T18:36:46Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1230"
  uid: c739c76c-3afd-4c9c-b974-11f4be10c681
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
  creationTimestamp: "2026-12-26T18:34:49Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "704"
  uid: b75bdbb8-171c-4680-aa3d-250993aef148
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
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata:
      {{- /* The child refuses a long name, but needs a valid name itself. */}}
      name: {{ $.instance.name }}-{{ if gt (len $name) 63 }}{{ sha256sum $name }}{{ else }}{{ $name }}{{ end }}
    spec:
      templateRef:
        name: {{ $.instance.name }}-project
      parameters:
        - name: tenant
          value: {{ $name | quote }}
        - name: namespaces
          value: {{ get $namespaces $name | keys | toJson }}
        - name: accessControl
          value: {{ get (get . "spec" | default dict) "accessControl" | default dict | toJson | quote }}
        - name: privilegedGroups
          value: {{ dig "groups" list $privileged | toJson }}
        - name: settings
          value:
            enabled: {{ eq $config.mode "Always" | ternary "true" (get $annotations $enabledKey) | quote }}
            {{- range $key, $default := $config.defaults }}
            {{ $key }}: {{ dig (print $config.annotationPrefix "/" $key) $default $annotations | quote }}
            {{- end }}
    {{- end }}
  ignoreFields:
  - metadata.finalizers
  - spec.roles[*].jwtTokens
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
  creationTimestamp: "2026-12-26T18:34:49Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "737"
  uid: 276765e0-f825-4928-bd65-e7813ae1a07a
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
  creationTimestamp: "2026-12-26T18:35:18Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "878"
  uid: 9079335e-da5b-4d34-b4b1-8e9e9c31426e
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
      {{- if eq $settings.deletionPolicy "Orphan" }}
      annotations:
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
    spec:
      templateRef:
        name: zae-vault-{{ $slice }}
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
      version: 0.2.0
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-26T18:35:19Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "1061"
  uid: 877e1274-950c-4fb6-9769-6c4b718e2408
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:34231/charts
        version: 0.2.0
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
        version: 0.2.0
      component: core
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-26T18:35:19Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "1063"
  uid: 1ffa2d7e-4b0f-4d5d-ad77-afed25689472
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:34231/charts
        version: 0.2.0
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
        version: 0.2.0
      component: eso
  sync: revert
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata:
  creationTimestamp: "2026-12-26T18:34:27Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "565"
  uid: ee18c368-fc9c-46a6-a334-553380734452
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
  creationTimestamp: "2026-12-26T18:34:27Z"
  generation: 1
  name: acme
  resourceVersion: "568"
  uid: 6d8dc34c-2d2c-46fe-b843-5c3373752d28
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
  creationTimestamp: "2026-12-26T18:39:00Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1815"
  uid: 8b40d9df-f2cc-42c7-b120-f06587c2be88
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:34231/charts/example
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
        ref: oci://127.0.0.1:34231/charts/example
        version: 1.3.0
      version: 1.3.0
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
  - createdAt: "2026-12-26T18:36:20Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-26T18:36:22Z"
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
    zaentrum.io/request: gsUV2X1XK2k5E-FnsZwUigRkmLhiCdKmSq_4dV2cEBM.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-a989f46ed3f06c66c4527b71ff5a2b4c-92a3ba71663bf9ed-01
  creationTimestamp: "2026-12-26T18:36:19Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "1211"
  uid: 7270518f-dfe4-498b-920a-d013365c6795
spec:
  chart:
    ref: oci://127.0.0.1:34231/charts/example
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
  - lastTransitionTime: "2026-12-26T18:36:24Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-26T18:36:41Z"
    message: 2 of 2 components are ready
    observedGeneration: 2
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      ref: oci://127.0.0.1:34231/charts/example
      version: 1.2.0
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-26T18:36:33Z"
    ready: true
    renderVersion: 1
    revision: 1
    sources:
    - digest: cd9bcbf26c28e973
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-26T18:36:39Z"
    name: example-migrate
    run: 037b257964d00e35044f188074b64892
    startTime: "2026-12-26T18:36:32Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:34231/charts/example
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
        ref: oci://127.0.0.1:34231/charts/example
        version: 1.2.0
      version: 1.2.0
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
    ref: oci://127.0.0.1:34231/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-26T18:36:20Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-26T18:36:22Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"80e46f71-6be7-498a-a58d-fff7918c65dd","current":10,"generation":8,"revision":3,"deadline":"2026-12-26T18:43:02Z","user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2026-12-26T18:37:53Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-a65fa631e36de84c074d38c897faba08-c836942b37e473f1-01
  creationTimestamp: "2026-12-26T18:37:20Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1691"
  uid: 80e46f71-6be7-498a-a58d-fff7918c65dd
spec:
  chart:
    ref: oci://127.0.0.1:34231/charts/notes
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
  - lastTransitionTime: "2026-12-26T18:37:21Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-26T18:38:27Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
      ref: oci://127.0.0.1:34231/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2026-12-26T18:38:18Z"
    ready: true
    renderVersion: 1
    revision: 5
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
      ref: oci://127.0.0.1:34231/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2026-12-26T18:38:05Z"
    renderVersion: 1
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
      ref: oci://127.0.0.1:34231/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2026-12-26T18:37:45Z"
    ready: true
    renderVersion: 1
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:bc7b6082e7feb0b9f701c2c516f5bfe9605b52e5185545e6607bd10421d130ab
      ref: oci://127.0.0.1:34231/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2026-12-26T18:37:41Z"
    ready: true
    renderVersion: 1
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:bc7b6082e7feb0b9f701c2c516f5bfe9605b52e5185545e6607bd10421d130ab
      ref: oci://127.0.0.1:34231/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-26T18:37:27Z"
    ready: true
    renderVersion: 1
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-c0ff1f3e7bc982c2-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
    ref: oci://127.0.0.1:34231/charts/notes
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
      digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
      name: notes
      requested:
        ref: oci://127.0.0.1:34231/charts/notes
        version: 1.1.0
      version: 1.1.0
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
    digest: sha256:1749386cc4119067b772ad065e35c11dfcdadf228d0987b1c1b6f958e10bdb67
    ref: oci://127.0.0.1:34231/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-26T18:33:23Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "407"
  uid: 2028e661-fe67-410a-b633-1d2a4fd8fbd7
spec:
  hostname: 127.0.0.1:44625
  identity:
    issuer: http://127.0.0.1:39735
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 47fe9e6ed771a4d61c53348874319dd3d488dda16abcc406a108c014a90b5309
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: dbb0a30e-b3b7-4115-b17d-86975f10dce2
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:38:47Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1773"
  uid: 0a6ed93e-ef42-4a6a-9efe-46bc611a256c
spec:
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: archived-20261226183846-fccfcf
      serverName: archived-20261226183846-fccfcf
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
    zaentrum.io/applied: 1f5be95f5ff192ade4cc3db8a0220d91ae56b1365fd533db57d1910bc4e186bd
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: bff0d794-66bb-4ba7-bd31-7e7f659e1120
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:35:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "925"
  uid: 232e43bb-9d66-4ebd-bfbd-49b350f47253
spec:
  description: Bücher
  instances: 1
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
    zaentrum.io/applied: 101eeb58e23126f2bf2d930d7bf3763a4cd1ed172b9a692e142c8b71cc32d727
  creationTimestamp: "2026-12-26T18:35:03Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: ae2f4011-8eb6-46a5-be77-e74179640bab
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "754"
  uid: 8e89c935-d015-4be1-b593-c11919a3e265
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
    zaentrum.io/owner-uid: dbb0a30e-b3b7-4115-b17d-86975f10dce2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: F373J342JMF47AJIAHTMVGCOPI
  creationTimestamp: "2026-12-26T18:38:49Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1779"
  uid: e181fcfc-d796-4136-b03a-2ffe4a0af1e0
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: aa9f09dc-a916-49f9-a577-e2d277a4bb7f
    zaentrum.io/provenance: owned
    zaentrum.io/revision: F2B2E6FBIKVGTCNAV3VESC3HUJ
  creationTimestamp: "2026-12-26T18:35:31Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "898"
  uid: 17e74733-e4ce-4e3d-b8f4-1e4bb7ab44dd
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: aa9f09dc-a916-49f9-a577-e2d277a4bb7f
    zaentrum.io/provenance: owned
    zaentrum.io/revision: NQSH6MFTWZ6UJLYV2MUCEWJQVG
  creationTimestamp: "2026-12-26T18:35:28Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "893"
  uid: cdc90d04-a469-4a54-8b62-53360a7d04b4
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 10b19bc1-6ca4-471c-844b-b2bcf9d2581d
    zaentrum.io/provenance: owned
    zaentrum.io/revision: LDTYYGYNGRVUWEYM3NSPR7VWPD
  creationTimestamp: "2026-12-26T18:34:33Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "613"
  uid: 4983d0c0-cc77-4866-abeb-1449fa431f18
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 10b19bc1-6ca4-471c-844b-b2bcf9d2581d
    zaentrum.io/provenance: owned
    zaentrum.io/revision: MI6ETF26TBTVUUAAJ5M7CBWKRK
  creationTimestamp: "2026-12-26T18:34:52Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "717"
  uid: 0fa6d181-39c6-4984-8558-d72e0adc8875
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: bff0d794-66bb-4ba7-bd31-7e7f659e1120
    zaentrum.io/provenance: owned
    zaentrum.io/revision: LYF7NV7QJNHF4N2SX4K4EEHXPF
  creationTimestamp: "2026-12-26T18:35:45Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "937"
  uid: b7fb61a9-5a7f-4397-9461-d732299d93d3
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:35:47Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "943"
  uid: 9faf8ec8-f352-4b20-bed5-f5a47d64b736
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4V1lYT2lTaGI5SzFUdlY4MEF4aVN5dFIrRUdiQ05tbFVURU5hdFYwM1RRb2VtNGRHTkNhYjg3MXVOMFVsMjVtM1ZtMzE4a1lhKzU1NXorM291YjRDamdnQUw3Q2hQK2dXaGpBcUNhcHlCSHFCOFZ3THJEZXhvTGVSdkNhbFkyWklFV01EVXpadStZZmJObTBmanpocGNXNE83cTV1UmVUZTRIdXFEQ1BRQVEzOHlJQ0dNeUc1cnR4QzRwcFdrSlFjV2dGeEl4SmlHeTZKU20wQVBDSWxrSTRBRkxpbU9QWUF6VkV0RnR5QVNKVWdpZGY4dTdyT3VQYW5GQ1Z1L01xNzBIekt1SmVKSm4zSnRWOWJhaDlDL2EzWERoY1pMbVZHZWdoNUFGZlV2V0h0VHNXQWx6b0hGRzhaNlFKS2lZa2dTQWF4L1hhaGNIbjU1S2V1Y2xTaTVhbEhCRkltT015QURJYUZ6OXp0MEYyVzRtYkxJc1NsWjJ6cnludExFSExYSWZOMkh3VExGZzFVV0YwdUpndUhoZ2RwWlRPMHE4bDRabkNSN1hFZ1JtMjRPdlNsREhtc2l4ODZndTJDWVIxVm9QZ25vRGJNNDhIUG91UWZvc1FaT1ZtVzB0dHNvY0FYMHVyejZqSTUvbjdWanVkdm85eWRPcXlZTURBYS9saU00V1RGY0REUE04M1RHcGl6Mi9BeWJUODFqNGNwb1BTN3haRnJGZkZWQUJ6TGM2Z3kzOEdmN21xV1paWmd2MzlkNWV1OHQ5akZmWlVvVGRJWmZrZWUyaVROODZQSTZ3M1VVdkxKd3MyQ3pYUEYvcXVERUdEbGMzczdXNHp3K1lZNmdNd3pDNE5XSU52TW00cjZJVDFyL21SUitpd3VXUjJ2N0Rub3JGaFd1RVUrVzZiUjcvNVRPTnNiSUtkd1g1RWNNODBVVm05YzNjQksrT29XczRtSjU4NkYrOTNIZzYyR3d5aEx2MjQxRHgybVgrN0ZNeVVCYzhGVGQ4TUJtNGFHOGg0NTk2TGdQVm52OFhLYkVkRit3TTZ5VFlLcnF5QkxQUDh3S3RwK1pyRG1kNjRJOVVQdVd0T1BtcWZCRkZMaUhhUDFlaDRreDJpM0xGRTdzUGVhcncwTmFwdEFacDdPMS9SSVBwdm81emk5Y2tRVCtZY1lYZWhnTTgzVnczV0J2MUNhT3JlTGxiSzNmaHh1NzhsVmRUTGFQbjhzMDNOZ3Z1QjJaODJWVm8yQ1kveThzWkhaOU5kb3RLeGx0Vmxua3VYcjQyR250K3VROTl2MWN1bjBIN1BuUEhkL0psR0h2dFFwTjkvQmpqc3U3ci9IQWJ4TG44M25OT3l5RnNWRDk5Sng0by9aY2d6aHc5ZERNNW1Fd1pmRmtmZ01uTXNPVGNZTUdQbzAyMHliYXJCaHVoMVhjanFyNHBPWDVmRzQvOXFjOVVtY0lIVnVQQXVNbDlsdzk2dlNOVStnWkxQSGNQTnlzc25OdTZOamlyODA3VmhwZm9tRGU5ZGdwNytYL3dURC84UHgwL3JmblB2enVEZGNDZWt5R1FjSWU2Smppd3Vkb3M5QXh6eHQweUU0OU43Q3paTE5nRDgvelp2NDRwcnRsK1E5dy9IY1A3QkZybEhlOUtiL2xDZVRxTnFjOE9WbWtKTHVHcllrRVBWQ1Z5bmx2YjNYOWVPd0JnVE5Tb0xNSjdpaFRJR3FoVExya081b3FJTlRJVFAyU1Z5b2s1ZWtjQ1VucWU5S3VDYTZKL01sRTZuY2h4eDRnZkUvcmtoZUVkMzQvL3dabjhMZHZDeDlZb0tyTHBNR2RqeDk3WU5jd3BtejNZVS9xbWlaL01PWXFaZUZDRW81SlI0aWptS2xSSk91RzlJQ2dCeFZuZUZRaENsTHY2V25mWjlFRjRuUkhoT0xkNy9lMy9HL2F1bXhxVEt5UEErVExINWovbG4rZkpKYTJON1pjbGRuUzFxZHNXMzRlYWRhV2E1cFNaR24vTFdUTFJVVnd0MEVRUnJBc2EwdDdRMVYxbFRjeHFUbVJSRnpSOGd0VjQ1VGpueUFjVmF4U0pUb1VUZXQzSzB0VEdyZjgvNVdGcWtwOCthRHRld2Y5V1gwMXFSakZTRmlhOFVudWlYV0JKTTVtS0NaTS9Fb0J6bHJPYUIrWnFZdjlNckttWFJTb0M1ZGNJc3BKTFM2UFZNbmZUdkxGK3pkSVQ2TUZTb21sYlVGTlVpcGszVjdsZDEyNkNqV0NXSU1yUTkrQzQ1Wi8vTEF4ZXQzbmhxaVE2bFZ3UUlUTHVpbkE4VDhCQUFELy96UlFxL1R2Q1FBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:34:41Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798310083"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: d559a332f990e84cfe22ff91738951e9
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "650"
  uid: 73ee4a58-3533-4505-8b8a-d4fa16afb03a
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlSOUNYZWJ5cGJ1WDZIVnVhdVRYTnZSRVBsRWZ1dXVYb0pZQ0ZsV0lpa0d4RkZlSHlZRFZqRkVnQ1NVbS9mYjM2b0ppa0VlY25LSDd0VTNKeEZGMWE1ZGUvajJybDNGOTFhZyszYnJxblhVN1hOOTY0U20xVHByZWNGOTJMcjYzcnIzdG5IeVA1WWRnVEN6cmRaVnE5dnVYcDUzdXVmZHl5K2REMWU5OTFmdk94Zjl5MzduL1crWG5ZSFdPbXNCL1lVdldEYXdFOVFVL1NNMnQxNlVlR0hRdW1wSlFaem9BSEJtNkVld1VldXNGU2Q2a3NhdHExWSt4RmtyQ0JNYi9yUU9aaUVYaCtuV3RMbXRIWVd4bDRUYmpQTmlUZ2NnM05zV1oyU2NaZC9yS1VndXVLV2RjTkUyZkxETjVBSy90SUR2bkhIaGxzTjh1RGpxZHBCc1UvL0NDOS9oSnVlb1h5NE1PSjFMN0VBUGtvdDE4Q1hrVE5jMk4xemkyclRMK0dvZGNOeFJ0N25FOWlPZ0p6YUhTZWNLUG5QbkFVZUhXQWV0SDJjdDA5VzNDZVM3YnllNnBTYzYvRHRabjN4dGR2WTJ4dnhwWDNRdjJqV3VmUXBzYnJoMVFrNzR5QTJqNkRNbWlJdnNMU0g1akFPZTd5VzJ4U1Vob2huLy9GOHhCNGVLSTkyMDQ5WlpTNDg4T1I5cTE0WDBnZERjdEs2Q0ZJQ3pGcDFYM0xyNlBTY3kvL0hkN05PWDYrVkZja2dnZldnbUxic1hKNUlJZkVtVUQ1TFFWMWJLb2FPcHQ2blpuYm1hciswTWNSRVp2cGtheW1DakxZZmVsMjZmTi96K3poSkhiVjBacEpMSEQrN24wWjJSOFErbUw3dVdlT2VzbG54YlUvcXVFY3dETStQM3BqLzRwaW16OWljbmRDUXg2YXg4K2NFUzk4NUs2YWRHYjRIZXNYdXhNd1dhYTR4bFlHWjk4djdpT0EwbXdPd09PcVkvQTlLNE01Z0d5VytTdUloTWI1aksvaWkyRlBrNERSYkE4RWVwTmI1TlZ5b2Z5YjZjbVYyd015QnRTLzdUL0s0emtzYkpiK3o4aXJIQnpnQjhwaWxhWkF1dy9RRDI1Um1pdlBtc0xqSkx1YnZCUEpKVFRVQnovYzNPMm82dXJCekRIN1JMUEJ0UGRqcWNtOUEvR2owNVczWGxwYWJ5T3pORDczMHlNcDc4ZnVlWXZydzNlclBJRWdlWnZlUWpNK05kUXp6c3JLNjhrY1JKWHhJWFFQTkhIV004VDZYUkRGaEN3Y2RwTU50WjZ1UkJreWZBRkFmSHFjRHZUSS8vemM0WW52aWpGTkszVWhlUjBlM1BUVi8yZGRWeDd0WDJqdkp6cXVMM0pYR1FTdUsxWTRreTVFdDc2dUE1YWtwL0Eza3VnTVZPRW1laHBzeTIwbmdSYXN1Q0Z2TVkza2dDZjdsUzd1RDdpU2tlMEhxYWtMZGorVWo0dnRTVUExaXBNekRkOUYxRHVZTjBPRlBsUFZuM0NUQkUyVFc3ZCtrWGY1Um82bXkvVXZCNkM4N2YvdGI2Y2RZZ3pQL2oyaUN5dC9GRkVvR3FQRVBlZ1JUSzYwcWRCRVozdHBuNnM1MFJMREtqZTRnMWRmSnBwWFNBMmVQZFZmZk9nK05VNU8vQjZQYmJwaitJRFZIT3BqNmtXVDZhNHVoQlcvSWZtTFY1bEhiWVo4NUR5bE5SOW5XbER5Umg0cHErdFZ0MTU2blpBK2txa3lCUHNLeU5KNjdoVzBBU0Q1SFptenVTM3dHV09OcXMxSVU3OWJYSThFZXhya2JBREc0OVNaZ2NUVkYrbUFhVG5TSEtSeVdMcktrZjlhelJZcWQzNWRSayt4V0dTRzVYa0NiQkJlWnl1R0htZkxTVi9zUFU3K3cwOGM2UmdsbmI5TUdESlVpUkpMaXAwWnM3TjZMcm10a3dsWVE1bzN1enZ1SGZwcnBpcFVadkFoWStBSWE0T040c042VnhKWUgzVndxSUpjSGRtejVJTFhFRngwRHZZdHZDSDYzeEpGcjE1bEEzRHBZQ01rMjlkU2JxcmFNcjd4M01vMzZrZGZzNzA1ZEZYWkZqYlF6bi96NUMvQTJTMzZiTG9WUFZVOFIvb1FQL2plYjNxYW9uWlJwZ3Urb1lsMGlHeDR2ZE1wanRERy80NU53TGVuaGcrSFBFQjBMZjdzYmo3elJsbEduaW9HZDRQSkl6WGVsRCsrR3NGSzJ0cVpLelV0NDdsdEtQakdEV1hpbUhXQklIbVNTT1V1bDZsR25kRDg2OFBYZk04YVJqK0hleE5KN3RpRTR1NTV2UlIwa2NlTWdHalc4ZFE1V1Bsc0FmTFhYUzFWVU5TT0prWjRsT0tnbmhMbCtiSmwwSkp0NUttYzAwZGVGcTRxaTlXa3JPVk8wTUJFWU9zUzFIdW54SmREd3p1b04yVFI4Z1Q1Y2R4SE9EL25zZU92Q2Q2Wkx2NmVvaWxJUit5dWdqNHBjazhPeHZaQTFHSGFPM0FKTHducllwMnlsdjZKVHNlbkI3Q1grVEJEN1VsRU15RFdiaHRGZjRrNm5LN3d3UlBOaGZRa2Z2eXNBY2hnNlUxY0ptUUg0UGtLMmIrbUEzN2FIMVRvd2VqM3lmZVF5ZE83d09BODBmeFdiM0xsNkljcXlwQy9CWmdYbzFBNC9JQVMrSms4andrWDkxTkgrUWtYVXMyeDZCZCtHN3VncmxDdXI0bldPcFE4Y1NQemlXNkFJSmppL0t4Nm5IQzBadkVVcmlLRU45ak9XakJkOVhyUWpxczZYMFkwMmRIYXU4MXRWYngreks3YWszL0RidDVYSzdnZjdROE84Y0NmUGdRUlA2Z1FsOXJNRGFrOFZXaDd6L0dBNGthUHZIaTM1dExRVytyYW1UZEtWTytwSXcrVWpwdXZNSHNiYVVIQW1nT1hsRVIxMVRCSXFtVG82UXY1ODhQbHY1bzRlcFArcFlvcnN6ZlhDSi9kbjdWRCs2Ujd3bXE0UGdKNUhoejRrY0VwckduY0VjeXJVSVVtMFBiUUVmR2Y0c3RwUkYyZmI2RTNmVkx1UmE4b1lwMWw5a1Q1ZWFza0l5QkhIRm9qZlpXZXJ3VWhwRC9ZQllRMjdyNGlEVDFRakxtOWZmZmhwRGUvQUJ5aWFpZzlpYmpkNEZ4Qzc5R2IySmpwWXlZZnp1TUpGRU12ZlJESmlCRnEyNk1yL3F6bmFXMG04VDJVZnJnZW5nRDVZeWFHdkxZV3I2ZzUzRjRxSHVJTFdRZkIyQTZmV1BHclFaeWd6TWxkbUQwWk5UaTlJdURCMkQ4WE9rMzBiZWx2cmNzRDVVY3BDLzZzMmhmQkNhVVAvSmRObStLV0c0aDlCQmE1VDFYVXRkaEVadkV0ayt4cDVUUDM1dlp2M0l5QWJkMjNsMGd0OC9zL1psblczR0h4NE1oQUxUdnNoMHZ3cEFoQS9mcE92Unc2b3JIODJNYnhzUTNBVWJ4K2l1a05LYTNic1NFODJNN3hrOU9kWUVQdGJVT1F1Z29UUHNtVDZBRElxUVVlOVpxVFRtTTZNYmdWVnZYamJtd2lMVFZDUUlRQk9HbDUrWGZLeXJzM1lkZ05HRkdJYTYwb2ZHWXZOc3NBUWRMaU00dWdMQnVwVVJvUG5SNlBaOVhURlRvd3JrTUZNanplTVJtR0NBUnlFd3lpRTJldFpIYWdEdnhJTnIrUEtucW5PZ29HSXloc1pjeml4ZjNrZ2YyMUJKOTlqaGwvakFnbUpxek5MR1BoRjRHQ2J3MzFVaExNQXRkUHlScXluOXRobklDVFZDSytXdzE4WHJ3aGlORnNCUStYaWxMc0JTNlI4dGNaU3V1bmMzaGlLM1Z3cDBVTmZJc0NBK2ZRa1JFRFpWZVFmQmM2TXh5QTBIV2J1bjNpbnhmcmJYRk93TW1Ybmt4dTJVa2JqejVWaFRSa2R0MlVkclFKMnNLWTR5K0c5b3lJa2hjaVNobmM4RktyN21nd0QzUFhTa01WNXJCQm9FOHB1SWdPWmxOVEJyRGp3TDQ0UGZiUXh1S2lEaEdjRmVxVStHdDNjSGQrWExjWlVmVFFFbksrZGZ4SkduS1hzQ1RraS9BbC9JNGpVemhrcUJwWnpxNm5WWmxzZDd4eElITjJaM2tGS2UwLzVnQUxGUzVkZ2FVM0NUajRQQUVIVFNXdmZPbVlnSnNKZDdaMEo0ajV4MFk3QmE0WU13UkhLbGQyVnZwVXdlb00yQVRsVlRFYUN2Z3VHTmhYaHlWelhrMWY2WUFCby9teTV6bWN1RC9hcThMS0NUK0JLeXZOeXRmR2ozRmhpY2p5WkFlMkNmRHltdzNPc3dXR1htUzROYk00TjJqazBTU0k2RWRkWWpmTmRXU2llR2Z6Y1FnSURPYjNpNGJlQ1REbmtBZU5jU25VdEo2RWRJdC9hMStURzJSdjdaT1RwMmQ3VFhaUTJZd1F3Q29FdHB2RHBNQzVEQjJzaFlFcU1qMUl1VnVnZy9lY05VVjZFdG1sRTVlcEN1KzhEeVpSaFViRFNCZDR1QWRvSDVCWFZZZWU5b1NtZHZqVGN3Mklnc0g4U2FZZ0hvbzVCUEdWczdTemxzSkhHdzEyQ0FWbTVUbWpPVUYybGM2QXloSThtQmtBZ0RRaGtDVE9UWTV5ZnN4NStRaDUyaGdQWXovSllqc1FrbmovOEFhVmVVVVdJSU1QRHZROEFPb0YrKy9US3M2RG0wSVdXK216MGVyUGJoaVFURzF0RE5Pbmh3bWgyeWxVSGhsYnhocUlrd0toOTZHTUZKenRRYmVoZ2hTb2o0bFRMM2JqQmF6Q3psQUFxa09OcnJkMVptOU9ROWpGeVUzb3N5YVI5eXd6cnVERlNpQ0tZdjAwelg4WlBIRzJXSDlIUTJqL1lEaFhFVjNGNUtvd1FKMTFUZ2V5dDE4YUNQMnMyMFo1SjNpb1lTc09xUUJScHJ3UFFuK0xrSWpwYXdkNnp1cUwzcXVoWVVzdW1TaDVISDJQUUhIWE9NNkVDZ0JCbEpyeDhaZVQ4Ri9ZaU83bWh2NW1Cc2NYek9mS2JMZGlLZ0xDWklWOTFEQjJWYkdxS3NHM0dCc2lFU1Jzb1FlRGtTeWtSQkVEWjVJQUlMLzU2V0Fkckx3TmxQeTRyZnJMUlR2MlNveW81QlBzSEhYclBqUGtWL3NlWVF2SFVzQW1LNm1qcng4THFnekZrc2pTM1hFbWVoU2lLTFA2OWZWZ2FOcVVSL295RExleEpra2l3Vmp0WXhFTHAxNXQwRFdDbjlqaW53cWFiSUd4Z3M2S0o4MUpaa0xqQnk4WGhrck8wbGYxeDFSNzRHSTJjWTFXWjhZblFYWUlyNmFqTVJLby9rSE0ydEIyVXpUSFZsUUhrRXdRak9IcXRFenNkTU5yZEJYN1N1RE9XM1k0b29VeDlMWXg3eGRDcndHeGhVV0tLTStpNTJFdnJnV1RzSnZ0elZWTW1qQU9jZnFJTmtaNEtsTXdjako0eHovcmVLaGY2VlljR2orYlJDRzVweTUwL2t4MDZGZXppSFlJcnlBeG9QdThibTJKamtwS2RleGUxNU5IL0h1eWJTZ0FVdzh6emJNSkhHU1EzV1RaSFVqVHE2T2dIYXg5Q3h4cE9PbHJ2T3RtTjNLUXdvd2VNWXJiUXFSNll2UTRnRCtRb1krUGdiRFRkT1dJbG52MC9EbGROMDhnSGtLMTIzVHg3L2dXZ1RndHpUalJhaEhOekdBdEJ5YUJBR3FiYzdHQ1pCZVpqNjFzNFNPM3REa0tBMWhGWnRBMytYUHVMOEF2SUlmaFhlRmVPWldmOXlwY2dwcE1kWWtueUhNb3BOMFhXWnZNY2RoR3VHT0dwcjh5akpjN2NJTHJIaFhYTllOMVh6bE1ML0l0bWFQM3VOeSttV2ZiSEhvTXdocnpOTGtRY040N2lyN2d5WXZWbWVrbmkyTEkvNVRGZVJYQVNhc3FCVzdkbjBtbDI1YlVFcjMzdnluWnhXd3Q4Y2twTFFqS3dmSDYyNmNWUGFoYUNLSWpjbkJUaGNOVDBrcjIyakRXSHRld2J1RnFFKzVJbW0zdGJHWkVOVGhzYWQxZTBEMHltSFVZWWlKeXNmcFJKUWVrdFRKOGRLYUl2M1JvOFZhQzhRcnpIbVkxMlowWngvTEFtTjdUSzBGOXNGYmFNM2liQjlRU2pNTDZVS2l0eC9iSWlEM2gwTmswZDRyMVJYRnp2VEJ3RHQ2UzVSYmhFWVk0eG1vYWNzN2ZsNVpSb1EzOFJCQU9VUHRtMTZycWt1V0dWN1o5V2JBT1FqbXZrSU5CRlUzdWNUVGVsNGtIZjB1ZEg3azN3VUxXQU53d3FOR0IyYTRpRmFkVEh5TTAvUVMrZTBVdm05SVlJSFlwK1BESnA0SGgxanRPL3lUSnBIRHpnWC8rRmJFeTNzdnJzTzBackFCNW82YitvN05ycFcwL01pYkIxcmthYWFsUkN3QXd4bGd1d1dmbTdCdjFmYVlObUM2RXJ5Njd5RXNpRjVleHlLbG1TT2VlWWZkc2cyd0RVU0pnalphTjFCTy9jQlgwTG5ucXdkVHBmMlJSMGkvS3cvMWxTbzg4Um45V2JBR2tOa1poMmY4bE5GT0QxTUY5akhwUXRJanpEeGNkK0Rva2JoaWI1YVA3NmV0WFk2U08yNGRmVzlwUWRCbU9pSkZ3YWZ0L2E5ZDhocmE5aDZuOVlaTGJpQmJ3QVE3b1V3U0xZaCtBejB3SjdST3BuVzFiME9ZdnNNTnlHbE5ndGFlK1RCQVVtRG9IaWxLT1dKN2UzTzNyYXVXbTZTUlBIVnUzZWIxTEMzZ1EyeElDMVVpbmNtS2czQ3d3UFkvSHVwTjlLUFo5cEQwd3pUSUNIRlhFV0J6byt6bGhja3RyTkZzeGJDNE41ejBMellDaDljQkJSRzlsWlB3dTFGbk9nYlBiRzNGMmJvdjl0MUREdlJPNjJ6MXNZTExGU1pWZTN1ck1DMXNKOXoydEc1eVQ2bk5Qc3BTTHp6U3RQV1dXdHI0enFyMWhWTE1lNEN6WU9VVjBIcVRaREdpYjFka0ZkNG9Kc2I0TVZKNityM3IyZlZwNHJySlhieE5LZmx4TnUxNSt6NzMxdk9Oa3lqMWxYcmJjR1J0MGpLd3VBakttZjduRzZkUWppWThqTGNmWndGcHVJRlZyaEhQL3c0YThXbWZuOGZBc3NMME1yNG9XV2pVcTVoTHF4dzl2QTkrTmh6Z25Ccmp6d2JXTENEdkZ6czR0NExkT0FkN1cwTXBTS3l6WXR0Q096NDk3ZGZMeDcyeVpkd1l3ZHg2K3NaN1Q5T3RwNlp3Sjd4VXNRL0lSVzlnZ2RmVUdOMnFhZTZZUU0wRVBOZVFwc3hxMDNILzRGNDRkbytTbEdoL0thME1idXpVRk02cnZRUU9wTHZ0cTN4OEhLYURiNlozVUU2VldjUHVpZ25xMlYvWi9ybVRodFBYQzJZSjdjZnpWMytYaWJGeUVBSGk3NHAzbm1mWUVqZHhadWJrcmVIeHNaYktZdU5qcDJHYTR6NHpPanh3QXdXMEhsN256emVYeW1IbzdiRWJSbEE1MkhEeXU1aFNkNVVHSHBGRGxpS0pXRVNHY0VDYUwwSmRoNmIyYzd3dFVqRHoxeTJ5TzF1UEFHYUQ5NWp3MHZEZTlTdUVwS2ozM0lqaUkwNGNsNmVTdWtjVDNhbUtHZVdDQTI2ZENtTlkrSWNKcVdOZjhoWGU1ODdYODhhZzcyMmxDNGxZVUp5bm5Odldqam5sL0FLdnhNVW9CS09wV1NUaGsxZk5KOVNla2t0OVZFYjU3ZVMwdzNxbTlKb1hwbTBNWDNaUjdMajNlNUlVVlJFblBnT3Axc21nMmtKZkpUcGdHT3hzbVAyRnBtdTlBUE1jOTYxeGd0Zyt1L1JNeFhFeVdyWnVid1YybjFWamZmVGo2dmovWEx1RmZsOG5vQTF2aGl6U0lWVzVqVnAyeW9Qc055VFlodUJ5REorN21yaUFzL0ZIOFYzMWZVV2NXRUl1M1oxMlMwRmcwaDI4WVkyV284aWhiT3Nybzk4dTFJbXdCQW1WcW4va3pKSFpLZThId0tmcy9LR0NyTU0zMFIwbU9Lb2JZbHlodG9KRTF2Sk91NVVEZmZUTDV0VVhjWTdwWHVkMkEvRDVKUGMzazZFMmhyaTRnd2tBd3dmY2JGWnJqOHJkWUdLUnRBejBEZm15NDZ1eWdrL2xTTXlGckJ1dkxsM3o4b2k1aU5OQzJMNThCYVpwcXlRREVqWmdCUzFBQUswQmpIaDFTTnlSdm41TXA3Y2pBcDVtNEwyZHBwdDNpbFp4MVRISnVUUlJncUtmUU1xZzhWY1R0cWw4cnFkdHB2NHVUL2F3Q0FBem5XbEhPYW1QOWhyNnFRTlFTL2tLeTFZWXVTMkNHemhmRWR4VlM3aWZQMG9PTTMzU2ZaNWFocnlvNVFhQlcxMmpIMlZEc2JHSWQxaEM0QmVLaWRUaGNqZXNtL2RaQU1qMTNuTTg3aGttOGllMzh2c0NKSkJTMmxmSjRxZnkvbTNCamxuZFJUSnpnVDZFQ1FmMHNPMGk0dnVkQm9RZGZGK2M1MUd6Tk5ueURLUzJlYjM4OEQrSlhROEpwL052dkZuN0hyaFMvL3BzbDFPMysvWnBBZjIvekJRYnVjWVltNklvMVM3WS9uNU1odGJHdTg1dk1LMUJIVWJoMnNFc2hmcVJtaU5GM3Z6R082bW5jUldSNGZqRFdpMHo4K1lkODBXZWtaM0VHdktLSzNMMzFOSmxFZjdla3dHcTdqcm55OC9hQnZqU1JrZzdSNzNINXJTN3hoTDNPOWNPZlJXS2pnaW1kd00wamxidTRKbDg1T21Ram1kV0VWUW52UGRLK282L3ZrOG9mN2dEaVZaYnRIY1Z0MUR4K3d0Z0FrS2Z5RjMzY2dTWlZ4SGdIekhMTGJVR1pUWFpXNDM3eWJ4U3BsdDhYWnREZWNVN1dRclJQVU5UN1dyOTRjS3dtV0lxOFJCajhRRU8yTUQrNUxibXN4M1ROOTZxZitxSFB4NGhzM3RVUi9UUDliMXA0RXY1ZmsrbzM5bXV5eXI2ZnREVVpDYmI2TUxoamg2MFBFVzZuTjhEN3VsV0xOWHJOMWp4bEIxRWJRMTVSODZ4aStkQjlxMDZGaVI0UzkyVnUrMmhodFc2aVJicVJ1TTFWRzl6ZTF6eHV4QlBHWDBUTzllcmE3OUlLWEY1SGRqT2RNYVlwNlZQOWdab3V3YTNxUklObzhiYkFMZWNQa1gyVWdjYTFjUGJyd29qc1NIVWg3SGFyNmNXa29ieDAvRjRSVVNMOEZZYXU2cE5SNkR3UEFIbVhhblJacHkyUHlFdmo3bW93SkRISGdyWlYrak8rYzNlcC9HbkpPS2JKUnlBeGpmdlJBUEYvalhMV05qa0JSeDFKY1BMRGIyS081NElTNHUraHZWWXUzRHZYeDZ2RHgyQ2w2Z1U4K1ArOTJwQ21PQk9hdGZIbHN5OUVpZXhUV0RpV3N2UzdFOXJ2RnJ3SGRQNUdkK0ppL1FxRk1hUG9UQTVBUktHT1FaUGdyS1BTN3QrZm40NnYwM2RSbldZNm9pVC9HeUhBS01wN3hLWExXTWNJelAxbHlPSDlXMzNKYis4L00xT0paRWMwUDV6VVhIRUhFc3JJMWxVcGp3L29VMmo0bFBXZHRHTURXMmVRdGdCSnU2WFF0US9uVmpLWWNYMjR5cGZEQ3RMSHczRlFiV1RlWTRONTA0VVVlSDNzM0RoM2phYVc5djFMaU5jbWNWLzhqTzgwVTY2cm1tS3M2M042T0RPUVVIVXhQaTZITW5DUTExWnQwMHhlM0JJaklVV1RlNi9aZlBiWm1ZNnRqY05lY0RPcTRSeUs0eHd2bmF4M3h0VmE4cm01RFA4ZnM1YlEyWXJGdzcrNHhZa2JXaDFYWEo4ZmRQME1WZ2lwSytHQUg0alB6aktQbXRJWTljNHdlVVQyZ1A2bnBUS3ZoNXBGMk9nNDhTS01wR2NiRkkrd2FWY1oyMTdqMVFQdm1PZm5nWDZWczdTQzZjTVBHanBvTTZvd2t3Zk1RZ0J3bVZPQXQxNWJDUnhqd3dpMHFUVkxvZXBaSW9aNlkveUNUUkJhYVBUam52elBHdGcwNXBGZ1hPeGFsTUJXVHdkM3M4UnlmdGpHNC90cGVrSGxLWjQ1TzRZOTQxZXpPZ0Nmek84TjQ3Tjk0Z1A3MDZFV255YjNqNWVUbE1Td2N2OENsbFZMVE1IQURLVDY4dnUzSWZGZjJQZWFoOGJVbFkwUFluRGtRTXZXbFhUbGZLSklhTVowOHRUMHJWTEhQbjAwTWI3MFFMYnFDcGMyY2FsQ3AyVGhkWCsrUlFWSjVnMktPaSsveFFnOEJ2ZEdYV3ZsbWlRSllwS0dkT0hlSWF3NTBsREVQa2JLN0JVUklteVVvZGVwS3cySnMrNk9yS0FXaGRlVU5xVzlFY2loUElrN1l1M2puTEV6VFNVN053WHFpQU8rdlhxNENDTWo4czhRTXFtQytBZE9VRWNuRUFLbHNwL1VCYkRqY2FPaTJNZVltRHVYSWdZMlpTN3FpYlRuSGoyd2RjbEpCZHFyZlErRUdsQTZTR05aQ0VoWS9BTmkzWXIvSG1HU2UwNit1Vmx0ZmxQVEF6UG9IS0tZa1RJSW5YWkM2U014RXhxSzZzUVg2cWpvNUxENnc4aCtiU1NlOHlIOUFwMlJ0MEduSXhNVFBXNlF6VG15WDhIMHNIT1V6amp5SkRHSVp3VGthdzhLRnhlMkt0MDRtYW42eEdHM1lyQmFTU09FaU44UWJTa2s0VmNoSjJUSnhSNzlZcjVsWGplWTBmRlhtcFBGOHdCaG9kOE50Z3ZTb2JVbnB6UUZWdmkzNnczU01IZ0Z6RDR5TWowRnhEQk1nZUVRZnR3TUFKUHRNOFZKZWNhZmltaXRUSVNoV0NTUDROWmRSZWRSMUhWNkZkczF4ZDZSOHRvV3pQOHNOSll5YUlJamNsVEVZZnNDNUEzbzRtY0wzZmZ5RjlUcUd6Z2pxbEpyOHh0YnZGWEs2dkhVTUJSd1E0bGJsajlQajJGSzJMQlN4b241ZjhneTRDS0ZkdG8vc2hsc1pXcUN1elVJS0JYaUFmTmZVVzBwMUtvOWxXVi9rOWtodDhHanMvaUxucURqcFFYelVTbEVzaWFMTzNtNVJQVUE4M1pWMm1helZyTjlpQ3FsM1BLMmZMOGw3WWRuemllZ0g5d2dhMlhma0hvRjBud0Y0T1BSS1llN2x0WnFxTXE4bDdaRmRRSGJmbVdzcWhMZUV6QjVVYkZhQzlIV1QweG9pOFdwYmVGTEVaeFZaMzFEY3pkRk1FMFVQNXdQcWIwN2ZIYkp3YlZDL096RTJZa00xcUthcnI3T0llKzdRWnNJUWFqMVBtY0NVOU5WM2grWWtiSWhoZlIyVzA2dE1xQjNaWnVqQWRTK3lqRzJnb3RhVkZDSGdOVWNWd2lIMXB2NmphWGRKQS9IQkVoNUNZRzBmdytZUU5ndzM2RFJ1V0pac0w5WmVzaSt1YWJTUW5WZDdsZE4wc2h5R3hxZUZLdlhVbXVOcU5IZS9VZ2NhbTlTcHV0VUhyaG03VXFkckEzQ2N5UU5hNVZ6dm81TGJtWWY5eTU4dUJwcm96ZEk1R0dLYVNzRWhwOVRLeUg2U3FEdXIvNXlVdGVLallqSkw5WU9oRVZhQU1yUldiWkRKWVoxS3VVbmNtRlBlaE5jRzhRbFhCeTFQalZXeDYxWjdSMjErRS9uNmxUdUJZQ1BneVo3TllmNEI1Z0E5M012TFR6M2xUUFhqOW1BeGdlZDFRM2hlM2s1eVl5NlI4RVBmSXlEU3JCeEJIbE5zMXl2VHBHd0QrVVlldkMxK0liOTRnUGdMaTRZNEpneStFWndhcFJ2emRWT0E5UzUwN2hpOEREZnVWN2tvNVJQVEFJL0lKWFRuV2NoeGZ2ZTFobnVvRlBZVjlXT2F5SGtCN1lJaHlMdDgzeTJIM05pUDhIOC9DMVJlcE13dG1IWU91WDdFMjBPNlR0YXM5byt2R1ZPZ1hQTHJ6Wlo4ZXptWVBwRThFZWd0Ti8wRmpaS3B5V3FBa3A3U2YrZ0hmRTVYcHVSN3Y4N09EVFpYbUpWbk5FMXFJL3gxS0w3YWppM0lBemZTdmQrVyttZUZEbmZnQWMrT0I1Qm9HckIxa3h3ZkRrVDI0SWZKT2IySTZaYStmRy91VUQzOC96cE1TRnI4bXNjSXAzaUI4UFFuSVNZVFRHUEdwaXYvaVpNS2pWZjg1THZsSXhsZXZXUitDenE1SndvUTN4cFpyUTh5SzVpMW5oai9LSUk3Qk5sU2kvTjFVYnZaeEppS05WUmRUVGQxRXpieDY1R0E4czBiUXhqTzA1WGdJKy9td2RKaTRkaGdlNHpBU1E4elpmcG9MSlFScEozbkREWlRGR3hnSDV1dGZuK1BKUS9Yamh0amd4Smsya2dRaHR5bytPd3R5UGRxYkkrYWFrV3NTMVNDcFdSekpQVVBBeHFtZXlCTDJqdGxGZHhLNUpLSndOWEd3dHlDaUs2NHJnZGFVb0cySWJ2bE1nNUxYZzVZV25XK0tOUFcyZXFWSmpzRGhLbFZSV1k2bXlwNXVaOElvR0htN0EwRFhGQlRvcG51YklkU0pNZ2htQ1ZYd1RxbFVjQmx2VmdMN2JqbDZhNGdlVVdZaHA0a2lKL1VhWjM4Z3FoS3ZuY1YxLzRza2tsS2JFbTBuc3dad1RnaDk1MzNqN1NLTTJ2UElTSE4xWmU5SUFmSm0yT3FOOWw0dVlhTzlKNG5nS0xGWFRZamF6dlI0M3ZTdG5YUTl1NTcwYWxmTWVLZnVzcHVNMGJVaU9CdVVlM0Q4akwwTFVBcUtNd2FTUjZ5Y01EbHE2Z0tpaXdCR0lkVjFaYXdNZkIrT0E2Tm9iR0VMTkkvdTBhSzB3M210RkNTYk1DSlBkQmdwdzJpUThSd2FQUU9Ua1F5RE9Ecm1aUzhaT1dtckxrS2NPU2hIcjB5MklWeXBNMmgxY2g2VUluRDVWS2xEV1g3SzZKTE03WG5sQzFDdWtmWE9UNG5UTFIxdjZOMndWMW9JMGpmSjIwUW5Nd3JWdXdZcmQwdkMvdWhjdmxTelU2aTBlYWJpYlJjTHRYMjYzS081emR3L3VLdHVrcmQ1VHRuQWMzbDFJbk5XVzhPcHQ4blJrNG9qZHBRRkxKN1RxeThxK3RDY3FTRW80cmJJYWx4cm1kSHRZTTllUmZkMWRPQTBYVU5VUHRYOVlXYzlqRnhqekllckw5YzNLQnY2TVhUbUtyL1BTNjZHajU0RkxleEp6WHMybkFHdDA5eDhuVkxWYTQyTENFUmI1dEZ1SmJwaGJJUXcyUmxlaDV3dXYwdE1VdjV3dzZBQ1FtTTVtMEhQdFQxK2RwYjBDK0FZZTZON2lGYTl6YVYwUGNoTTBYV040dXhxdnA0b0M0enZPYTBnQ1p6aG5BckREZG1leGtpQ3lFdHhSMkdSN1cyNlFvZStlK3BPUTZ5blZtU0p6ak95RWpEaVdBQ3pCM2xaNVVzNTY4U2NVVXlrTVNsL2ZNaVIvNm0xUnNjRU5GVTZnVTZlYzI5akhjRVU4eVpSZS9NOEhLWFR6Q055RHZXU1BaZGRaQnZ4dllsTitJRzgxNGgwRVIveTZENi9qMitEM21FajdEdzZ3UGRKNm9wOExGMTFWZVk3ZlovNm5NcTFRbTFIQ29ZeDlyL2haWTJHTDFGRmIyRTBobEJwWm5RUEFOOVZpM1FZbjIvRlBDZC9MN0RVdmRyZTNYaDdCMSs1Wm5vc2NtKzZyb255ZEZLY2IyUjJnUXBiUjNpZDVtZDZzNU9SZnFsZnF3dmFPczZvUDZ5S3FHcFQ5RFAwTEpSMXVxMUdUY2dtMytSMlpaR2ZneTFGTzgzdmJHcnkwQlJSb1lnUlg5UEZSaFlhdlczajlGclhydTlpcmdjczduSVZSMGRMUkJqWVhYVWRoMFR1RUZQdUlGNmNkMllLbFMxN0NmRjJIMHdGdmtjeThpZ0QvWWxrK0pCc29YUFpzZzkxMUJJL1VOM0ljWFUxTWtJK3NTZFJUSnppRE9DZGMxUG9iWlR2Q2dtOEkvbEQ1MmE4eUhTbGpjL3dRendKOFd6M3psbU5EbzRrOHFZcURpTkpISG9yWVJNUlg1dmZRWTFLSDdyaEpkbVpDWFZ4ZEN5aW93bVM0MCtlUlB4eG5kN21uU3FRd2loVVYrWU9raE1VQS9CNC9ZVWhtRDQ0ZS9OTGlIWW55TzZOaDNrSDN4OTVCcnJaQk5wWWQyZXBVRTRISFJpOVV0dUY3Z3pvb2QzZkRyMnpOYzh3aVBuZHJYczZSMVNHK3hBaXZwSTFLZTRxZmxMWHlGMEN2UmpkVFdHSm93aEdnNUszUjdjQWxlOVVMYS9MMUVQL2pVaTdaMFdQajlIeWRHUVoyMG5pQlU3OFNHaUpONWF3T3g2bTVhc055RWFNNk83dzFja1QxOHJLYnAwbVhkQXhjMlR5WjIyak53SDRzcHc3dk9FNHh0ZEVUM0dvY1BLS1kyWnNyN1Fwa0NkZFVYQWZJMU9wdW0yU1dHVkNsWWJFTWQ3c1FFa0J5V2MyMEUvQW1Pb21Ka25RaytRczZndVBMVXpRVlE4UUR0Tk5uYVpOekVaMThLQllkam9RMHEvOE8wZFRYWGZWVzhUMmtqZWxBRjEzWVVwWVJVekp4eFZPcWlERmttaEJFNERWWlNtUlpBbHlOKyt0MnVabGZUT0YvSVlTa1JocTN5SDNaWS9uamdRU2k5MFlwMzFNRUtUdmtPUXhDNUVKSHg3bEY3UGhDNkVjMnZoYWtDcTlQSkg5Skg5V1MvN21yajM0Uk1LZ1ovQ2hnNjkrcUd6ZWtndUtxQ3hGT1RURW0wTWxxRmQ2Qi9GaGxHbnNSaUd1WUFvbGowMHhTTURzeEVBYnRUMHFjeE1SbXRnSlR2WWhXaUUvMjQxandEWEJpVGk4V1ZqN0ZBQk5KVEFRR2xjaDVsZG45Q1Z2dUlGaFNIMWR5bXRmR2dkVklIZDZSYWpZT0U1ZXdRY2hoZW1ialhQUTJJMmRHcDM1cVN2Q3owWjlhVjYzSmxrbVBNdGx0SEZqYUk1ditzdUc0YW83U2pUbFVMNDFVK0E3UmdCbDhnQ2d1N09VZm1RV3NoQTFoNU41RW5YemtzMUw1dk1DZWNWbGZUTVhwNzdJWndEWUFoSmFQZWRNQTJ4ekliMW1aZU90cU40Y3BpVHhXOS80STZtb0cxSjhwSGxEanltYzhMVGxrRnhuQVVQeHUvVFRSLzRJNFFEc0c0NWhkU0hjSFlaNUlsem9FL25lUkQvSmo3d3E5eFEvNnNWRStaalB0eU9sSWlBNm45UDJnb1lvZUdNaTUyZDFnN1M4ZVVjK3dhRGxuMW9vcC8rcVBJZndpc0NUanVFbktVcnZrZENWOFA0QWRScENZUlJpZXFmcFBaWHlxRjBiejE1ZEVtd3F2cmFrczRXYzVoY2VJam84bkNKWWhLeHRvM0pacXU3MFVOcVdWSG92VUNVd3VjelBXNVd2L2VsTEkzbjVCWDh1aFgyL3Vsa096R1d4RnBKMy9hMmFZcTN3K0xJRTUzM1pSeEEwNDAzNHJpcEl2MGxqZEttZmEzZzhuSHZicGpkelB5VWoxYzFoRnNzd3A1MGY0UzhqOXpPNlVlVVhuODl3U2FFVkNaV0VJblZZS2R3cXJwWlpzc1ZWcDN3VkxncUU4aVI1ZmRwM3lVL2RpT2gyM2ZlRm5nM3o2blpVQUZoVWlUdXJVYjM2ZkNVTVBXd25KR2VGUDQ4eFh5NHA1RWRiQUI2RXhLejhWdExTdWIzTEwzMUVheUhsNjF2SW9KU1N5dlluNThDMHE4aG93ay9sOEZ2NUpQdW1OaGZKdjNiSTlmVkhDMkhqMFZFYXpjQ3FOd0dsZE9ZanNtR1JVMjBWMlM2dElWT3NpTktjVTRRenlTZE12R0ZJaXhMSmZNcFY1VjY1NGh0dGZTZ2RvUGlERkYwaFZxbW1icXFTcmxVNmUrVnE1WnRxNFF5ZEU4YmtoTisvVEViSnlmYU5JMUViNDZIYjhUZWE2amlUTVRuNWxUMnl2cDZMVXpxOXcwWlQrdjJiWmNVVzRWUUxDZ2sxVVU3dHBmVExaSk05ZFlEU3BOaDJRZjFHMSt2WkxQL1E2VmtYYUdNNTFwWk5jaG9uNnRqODlqbmI3OVJsSEVwQ1lremw2Z21BOHR3MEgzUzFKZjlnK29QY3QxU0xWdi9NL0ZoWmU4YjhOcFk2b1NkbW05YkoxSVE0VklWKzdiUkJWUStaY1dINC82QUxQUFMvQi8zajdkNzRoZXRuaVNEUjVHaG4rTFgxd3dXZTdLa0hiK2pKOHVJajJqb2tjMjYwbDh2RXRMSkJrMDlFdWlxTjBYZ092ZHoyeVFKamY3SkRSUXVVcHFxT2s1TXlrckNnT0Q1NkFwdWtoakpLTFdVVTM2SDRvRnhJWEp5NGtLaWVuc2JLUmN4RkNtM1pyMSs4M1BZOFVtajhrb0xyWi9PaGpJMTVsOFNoSG9vdE1DYW1Xd2lQeGd0UEZGTlRlaHBpMXVkaU1wcHVLdkNpNUwwdkZUZ3o5ak45TGs3RDJ4aTNPRjNHbkdaNWFUdzB6VUtIRmcxYlhWU0t3R3dQNDh1YnpZejNWdWhUZG5oTEJlcUQwVTJBNGUzeCtNaHZ6TnJrMmtISEtncC9VM3VKYzA1V2J4Slo0bDJsVktHMnBadnp1NksvUkY0cVBoUElkL05NWW56TnBqRldZTGVkS0ViRjIwNzBQU3ByZVd4VGZLV2h2TDNaTVFKY1NGdll6bHhtbmxFNHljUWw1SHBSMWs5V3IzMnNidXZpQXc3TXlSN3ZHUWNTbUhnTEZkb3BhQXUvZG9WaVpWc000djM4cERzdE42RDI1T2xZc3Z3SlFueVBYNkFIWmxhNUhGcktlSHFSS1BtZ1YrUnFTK3NvNFkrOTRjMFhmOWFYcm1mTHhmZzJ4Yzk1WUVQdEk5ZWxrL0xBMkJDR3lWU0Z6enZGZTJTbXNIOUxkSUd4ZkgrVDMybUdOeWlySDlESzMzMjBiTklyZjlTSmZNZmtraDVwV3ZVMnFlMlBnSUV5aDIyODhVekdGVTVjQTQ4dnRHNjQxUGhVZjh4R05yTkpuUmU1VkduODVQSEZ4aTVLVEgvRk56S1NleFNmZWJtaW1aVytLTHZyNkNCeTBhMktaTFhKbFkrVnV4THBPNjJUMXdRT3dWN1A0aWV2OFh0OC9OSjlmVTN0eWJWOVAzNmN0WHc5OE83dE9HbGR0YzdQejlmQmYzSkxkSkhmRmZseTdydUdMMCtzZzRLaUt3NzlyS2VKRzI2OUkrTGN4ZVpEak1sYUJ4c3ZzSzQ0Z1Z6aEdBSjdIZEFyRHRGM2RTRzlWOHlYZE0rM3RtN0JCOFhkbnZnRHZCem4yc0MvaU4xMzlLN0I4eWdFbnBsZGNSdmJqbkFUY3Zzbi9FKzBEUi9RMTM2endEd1BJOXdSOTNtYkJ2YmY4R1dPK0g1SC9JOTFzRTJCalVjNjUvVElFN2RoR3NWWDNPL3JKZzZ1VzEveGdKUVdwbVVTNTA5Mzl0YUFUNEFYSjJmY1hrOU05MnZUQ0kzZEZWL3dmVkZ2ek53Yk90V2ppSDdXK05GZS96bXl3SHNCbFA5L1c1RUlnYjJ3NzlGWWxNV1B6QkUyYXhEM2t4T0tVNlA0dnZRNWVYVlp1djhWVHdHL3Z5NWZCYnR1RlErUm1KQVcrQnZVclgvb0VqNUhqN0ZOcFk4YUtmemZxZVQxMjJ5ZjBQZC84VUxzdDE1aTE5WUJQL3hYcjhKL2NnS3c5U0NOdU1DMnJaaExYRHUyTVJzNUwrRHNuYjNOT01aVGN0Qk5Ydnc2bytmWXlSbVhScGFlMkdkY0JOZnJqTU5mc2YrRmx0WGMyanJxOEI4c0NNKzBwditlaXZtenB2YWtqYVhUL045dFpaKzVwditHT3Y3TEY1VE04Vis4bnVVdi9KUVh0WGpXQk03cHNuNGhyUnJYRkpQTEx0eEpTdVBJTnRHYmNFbXVPSHdCT1B3M2U2VTQ4bGdOZDRxdlcyZnJVN2VLRTNjVzZWdmR0eE43U3dYbW5QdU9pU1F3OTR6YjJ0OVNiMnRiVjF5eVRlMGZsV1lGZ0gycVpTM3FldW9GODNRcko2VExjTVg5SGIvMi9mczU5KzR0dDdBRHk5N0dYQmpZbk9sNndPSWllMHNtYzhFTkE4N2Vic010NTlwYm00dVRNSW81SFlCaXNuRUkzWk1IM3pna25BZjdBUm4zTFEwVDIrTDB3T0lpUFk1dGl3dURDKzd0dXg4L2lyRmZZWEs1cTc5eEZ3VlhMOGl2cFpaMm9CdkF0bTdzRExhT3RsNlEwTmN2cWw4NzROYXRkNlQ5dXBWM3czUVdiYjJkQjJ6SHRtQm5qcDF3citFZkxBMDF6a096WVpwMkhKT1BKS3hiM044NUVzMXlsbWNtYjdoMXEraVlHUmdPNmQxelFaaHdyNkdrU3pHM2J2bDZ0RzZ4bEx3cHRlZTRlOTBEM0xxVnVEWlgreElCNTZkeHdzVjJ3aUZKTGRGMXdVd3VDVGs5NEVKa0Z5b0UyWUZWK3ZkV0R4eWJlM1VQbFFNeUJTSTFibDFFemZHNnhhM3hSd0hpU2xkY2ZYWXg4RXg3M2VKZVc1NURPMFU5c2hPdXpwak0rVFZhM1BzcXY1bDVYZndseGh3d2JFNUgvVUpXb2xHcWZWYW55WkdKUGtKWGpTbzZPeWpLekJTVExmUS9MZTdpRGZ6LzZrc3ZuNHdaQm9udUJWaDdnakE0dC8wb3lUZzhUbnh5aGsxenJQNVMvZmVyU0U4U2V4dkVjS1V0Sk51bGhYNlVKY2hnUUltQ3N1VUZPeDE0VU1WUmh4Q1lCcEJoQ1RJV1hzd0ZZV0h1b0R6NkVFdHlYc0xwanU0RmNWSTFDVVFPY3dKLy9QaituWHYxUDVCUXlLV0Y3ZGlIVzlUSEJiZHVJVW44L3IwMHdSS2xRODczNGlTTG9QbUprbk12Z05vZWN6cXhjMGtZbm5GNzF6TmRibXZmcDdFZGMxNXl3UzAzWGhSQlZBMjFEOXM1emd4VFlCRU16SGxKek5FamdGV2JWbkFTYzlkTUdoU05OVFhFa0ZiV2tGbzh1a1NzQlZ5M01KaG9FYnRGL1JnVXN3TE9ORmlvbXRxR1crNjEvUzIzcERDSzROWWsyYlp1dlNGQ1gyL0JmclVEdFF2c2d1S2N2QVlWeDBzSlRSZkxxSHdHRi9ESE90TWVGK25IbU1zTVV1RXZHZ2w2bnZMWWxWWms5VXR1Z21FMzBBMGJOSEdhOHF1Y2Rxd3ZBT0t2cThkd1dWbU9rSUVoWjZIdGNmV1lVRXc3M3Ryb3l6cFcvcDJldUluYjZKczlXSWdnRUtnMWFGUTM3NzZ1YTY4SWM2QTIwazcveHFGMVpsV3dvb3VNQ2MzZllqUTZwaXh0bkRrZWtwRGQyUEhQQ2tXVHhqMUhIcWduYUZvditQYzNtRkJveWIzZ0ZObXZHQldsY3ZWY0RjNDdRbWdjUlNJdmdObXdmUmxxUzBHYzZJRnA0MmNsMk0wWTBTOHV4WVhVU09vY0NBTUhXZll6emtnVGtxWFFPZXdORU9POEpMYkJQV3NlS1phSDYzL2hrYUVwbDgreDREa0o5eHJZQWVYblpROHpNWGIxYnY4eVRuMVdFTzFjK05nZkdYYm5rUUQ4UDhvZEdudzlUUkd4OExSeERmZGo1TTFDLytKM2prTmY0OEpkb3c3L2ppRXhWM0NqZUp2eHZvMDkxSFNFOUxpeHM1ajdPNWVFa3pnTUduc3VZOWFUbldQRHh1SFFweEhhUGc1K0N5SWVtMmFCS0hEdXFKa2VERWh5cUZrREk0L09seDZmcUhmTi9nSk5CL0pWYU1EVERoQ09aVzhEZlF0OUxyUkUxT1dXbEpoeHpXOGE1MThCTnhzN08rTmVVZlpkL1MwZm5md1VON3lNM3VKKy9NZzU5UHJwR0FoaXhnMmtLUityUlBaamxKNnlyUC9pTEFDVDlXQ1U4OTgyRS9EckVnRWw3WHVxY1ZYTm5tcFBkZVprTzBJRFRyNEVaWDFsUW9kMTY2cklyVUhtb1UvL29WOGYvL2pmdWxVWkNuRzhQRkpkMWNOOVlHOVowZlZ0MzRCcmdaK1VUQUFDSHhVVGNNN3BVUVE4RTZ2REdmZTIrbmpMZk9Ud0RKckphZ01RT3MwUDdJTnRubkU0djEwbjNMYThwSkZ1K0NCOE9lRU5CSlFiVkFscGFvT1QvWSszZ1dyMGVBdmRoSDk1OTB0WVNkbTE4K3g5STd2Z2c4WjFoaHBkWjFIcmpGdTM2b1NnbjR2aHNXYWZUcGJKRU9GQUs4WmRGSHFEUTBnM0JGYk1iZlU5azFURzBnczVFMWhjbklSYkcyM21JSytHdG5JdWtJbXBCSkdXZmU4RjBCSGw3cXpWbU1ZZ3JnUWwzaUIwcGMyYkFEajBjaHNVUEJhNXNYVXJETTV4VEhzZXBWdkhybzNESmtCZ0QyaW8zQmNXa1Y3RGE3VVVDSk8yc1ErNm1ZQ01XNjlKWCt0MUN3YWo4TCs0eXpWY0dDZE11TDljZkdoL0k2NE1qOTgwV0ZQVWdmQWhKTjdPNmY3OWErTU1YM21KN1NNMGZyOE5mUVF1OEJ1bm1WSExkZUUrU0Fod2V1WTZOMWwrbW5GNEovVDAvRTRFVXZuQ2UyZDRRQVFmTVBWTksvQkszenA1R21MZGl2VEVoUkNHSWV6M3YxaGY4OUU5aVBTUXhOSUpOZlpha2lheVNZSVVpK1pqcVBLd0NwZkJMaUU1VFQzU3BXSzZ6UUx6Zkk4L0lOclFMWDd5WkpkMWFqQzVqNzdZeVBmbVgyRmdTN2xmQ210ZkliM21YcHU2YndOVGo3R3Vjbi9uMGlEeEVtQy80VjZuZ2ZldExEV05RdnlUVVc5aFFtaWlzamxuZXlxcmlhVGdEZmQ2eTJRQmFKYVBQSHd5Z2N1SS9WL2lRdHJoZXNLK1hPNWlyd2NKOTVyZytSUGR2bkMramVsdTdsUUduczd6S2ExbDB1aUk5Sk1yaHZVVEJXYTQ3NVA1WkZlUHVRdnUxUVZLNjU0MkhMQVo5Qmhwc0FuQ2ZjRGhySFZ1TlFnajMveTVIRW5PdlpLNmxudGkxQ2dYazdKZHdiUVVGb1F3QUQySGdyTnVjWC84MzkvLzQvei9mZjNycXorZ0VzT1FHWG9SdlFBSUdYZTNtRUpYVUx4VFcwajdXOUgxZjd5bDFxSEd1aXR1dUhWQ1R2aVk1eTJnVi9tUHQvRFAvOE9sTVZwV25HVW5td2lQTGUyVGpNc3R5MG0yNVNJVWsyZ2JMejIweUdTL0JVVzlpQ1ZRVHV0KzllazFJSEVoWFlvTDBpTnIyRjk3Z1dVZkNoWXlUVW9MZGE2Zkg5dm5nNHUzWDkreXkvV0hIbkREenhLSFhrTk91N1Z1L2ZHbkNhVVRQazFuMGFKRTV2QmNlL3NWL29uSnJWQUxoUXUreU1XcDZYSjZ6QzF0YzJzL3RoM1dzTGk1dC9rVFM0dXBoL3d3WGR0S0FjWlBWcm9sU1hTSXFqemYxc0lBUC9IMUlOWEJFa0p1TkFzR3o2SWZLbHR6NUdQZ2NWMW1YbUhxRVVCc3NraS9jS25vVUtmVzZqWEM1MyszN0NCN1Uxa2srQUFLRTN6MkU2YW5TbUxCNUVmSkxEY3JTLzk2dlgvNzMyZnZ2djcxTmZkWDVsOXZ2ci8vVWFiOTN0dlpuTGtOaVcyT2Z3SDVoVmc4U242NVdZblQ2N1gxMTlmcjlRWDg3NXYvL3QzMTQ2OXZhbGFYdnA4clI4ZnR0ZjFmUUg4aHlTWDZjV3F2Sk9aM1h3VG94dkNVNm92dzEvVjYvNjd1TG1BWDNERU1iQlFqUHUzc2pSQWxMUWtCSmRYQ2V4aVVnRk51K0tKNGg0SHlzRnRiRDU0SkNtcTc2OC9YNlpNZzRobGI3ay9OckhFM0hhOWtzZVY4QXAyZTJFMG5BbHJIeTgrV3BGZTVLREU3M3d5eWVBYW9RTXhra0VRVEc1L0dTKy9lY2hqOTdsMDl5UUVGcXJtS09VTTNOOXplUzF4TzU1SndZd2RuY0R5Y1owVFpFbTVQdG8yRERJRTQ5RjQxMmkvdGl1YTZ6V2pKTS9UbXRMeWRjYSt3MVllUllyNHdlTGNGaXRBcjZoUHkrQ1VOV0VySXdqNjF5VWNGTXZMTURUT0xuM2RiSjZPSjJBYW8rcUNVNEdFMlI4SXR4eWhPcnBndkI4V1YwcWhoRkgybWUvN1hPV3FNT1gxcmMvWUJFdU1scEJwS1I4VVJ1aFZHaVczUlNnRU9oTGpBSU9haXJiM3p3alRtN0NEWmVuWmNLeUlvdHAzcis1YlZMY2x3eTczT3Q4M281dWxsajI0ZE13RmNnZW1RcnRER2phVkhCZCtaSWdpMDdmU1hiN2l3SStGMDd1TnN5YUU5Y0NpTGRPekhTazlJakUvNlc5UHpRQ1VNajRkRVkwR29UcHVzMXkwNE1OMzQ1dTdETGRYSC80bzVHQnJSUFlGSHEwSmVvY0M4cVRTRE5VNUYzbzJZSitZWGRrbnlqRnUrZFliN3I1aVFJaERSclJoRms3NlhRTm5JNWRiQ3VVdHNRUFU0aDBTbzFEdHhrYW1zaWtsMVB4cU56S2pZZ3NRa2l1c2xOcmJzTlhCWVdKNVRiL05BTnpmRUwyQXcrNXJ3cEloVzNqSXhDLzdubXpmUHFEY2pmaENQc3lBWkpQcnZXZGxTUUhPcTVQbWczSEkwekxIK2tKM0M0L3g1aWdITlJxKzBBRFFXcjdMMkFrLzN5ZUFTRndtZ0RSOWE5alNpV1VsVzlFcDdRdm5iN0k0Ylc1L2NWQVpRV0xRVEJRREY3amhSMlBxZUliUDU5djE3bVQ1Y0pGMlVmOVZmcGtKczF3c3dHY1dxNWFqZkZCbm9vcTk2SVRjTE9NcWJqcWc3THd6eTB1NVAyOGpWQTVhc2szVUUxV3JKTXlaN1hOWjl2RzlMM1NmaUQ4bDBWVEsyOVJIeEx3aFpQRkhOeEhHV0hTZGVVSnM1VS9wUzJTbkgrM0trNnFHK1lQanhpZTNoOG5MakZ1WCttNmRDc3JHTk5ITy9mejNOQjdRVjJEaXRWL0JSMVVXaTVvMlZBWXdVNDJvVDlINjV5SWNVZWtDaDhFcWpOb3g4Z2UxemRmZjhIQ0xUTStTS3JrcERYajFPd0JsU0gvcVhvdUc3dDJmWU05QUsvZE44em8wSDJTR2oxVVhVbU9EeDZNTVRsVVVWNlRQRHdOUnBsUlo5ZGQxS1k0eXVpazZnYlh0VGE1ZFhjVlFibGdTdnVtR04wdVRldHdwTnVLK1RpM0xSV01qQStONUlqeUZtdDNYVEpSVktRUkp5T2ljc1piemtFTkFGOWhtM1I4V3JhQVhSdGgxazJ4VzN0ZS90TFplRVdDTExkVTBsYXdieEdQUUtGN2dzOGpWUmtqYzB0UGxqM2ZxRGU1MXNQWis3NFA3T2JlMElRT3Y0eDNyOUIveGp2ZjdqRFdyejVnMXlMSGs5QnlJSUZ4eVhma2ZrNGQrYktLcmhPVnF6QzljUUVvdnplQ2loZk1WNVNSNE1vaGQwQTBDT2VJa2JwZ2xuaGFrQmJLejI4UmtYcDl0dG1LS0RPRndCdmlGNGl6QnhtSWZobG51Q3hyb2NvL0tFNzdRb0dvclNHUXI3aW9JY2xwc1htR0hvK2ZPS1drNy8rcEp5bDd4azdNOVd1eFNGZUwvbzdFdTkydTFVWHcxRkxPeFprbE5WR0g1bzJWY2NLWlRLZjYyV0lSV25yY29IU01zRmVFV0JMR3gvK21BKysxNjkvaFZ0K3hmTU9DdHFVYjRXcjlFU3E1SVpJV2p4UEQveFpWREVkMFgyakI5dHZhZndzYWwxUHI5bjl0N1F2dHovZHhnSVllUzlYcmV1NEI5b1IrTU0vb0VRZU9ubkg1WCtLMkRxcXRqRFoxdXhtN3BOVkxLN3MrWG41WUxJY2hFUGhMRU00M0hPSEZWaGxZc3lxMld0cHk5MllOK2hHbFV0eEh5SXcrQ3pucmhYM0FXQ1hXVTY2NldYenlDVis4NFN1T3Vja2NGellUeXJqVW9zekg5eU14alJjYnBsY1RxVlJoblhVdVc3VVV5eEl3b1pjQklwak95QWZjU0F3U1NrL0w0b3o2NTJqT21mdmg3U0tRb0ttMFFEL0dhWW1XdDA4NUtpcUR0b25iVjI5Q2FRenFtN1JmNS9BQUFBLy8vU0NFeWtDTHdBQUE9PQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:34:47Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798310089"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "703"
  uid: d05a0369-cc18-43a7-81f0-2f59534b6958
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUMzT2JTTllBK2xjbzdWVHQ3SDZPalpEbFJLNUtmVmRnQ3lITFNvd3NYdU81VTd3TVNNMWpCRWhHMmZ6M1c5M05vMEZJdGhNbk83ZSttYXJkeU5DdmMvcjBlZlU1aHkrZFFQZnR6bVZucDl2dk5ub0trczVKeHdzZXc4N2xsODZqdDQ2VFB5dzdBbUZtVzUzTERrTXpGKys2ekR2bTRyNzc0YkxYdjZTWlU1cStHQXplRDdxTTFqbnBBUDJWSFN3YjJBbHFpdjZJemJVWEpWNFlkQzQ3UWhBbk9nQ1VHZm9SYk5RNTZjU0pucVJ4NTdKVFRuSFNDY0xFaG8vdTdVQVBrcGpTMXphVlJwYWUyQllWQmlDandzQzBxWTI5anIwd29PaFQ1cFNtd2tjcWNXMHFRVjBvMDlYWENlWEZWSlFhd0l0ZDI3cDhDQjRDaXRycE5tVS9KWGFBdWtacDdGSUlSVlJvZXBkbloxM20vU2w5U3A5Mkwzdm5USzk3aHNhSllkZGhUT2tCcFZ1K0YzaHhzdGFUY0EzbmxHRG5Fd3IvOFNteUExWVBxYTJYdUdnMWhoNUNXSDA5c0U0b0hZQndpMmQ3WjRiQm8rZThDeU1iajVTRUZBZ2R5Z3Z5WmE1U3d6WVRRRGwyUXVHMnZoNVI1WWFXSGQ5RklmRE1qSG9YVkMrcGR5SDF6MlVjQnBHZXVCKy9uRnA2b3AvaWRnOFBwNjRKdnY2VCtrOE9kZDU5dS9ZU214d0JyZ0gveEsvME5ISFA0S0xXZ1ozWThkazZCUFpaMVQ0SlYzYndCeHJNcytPUHpSZEpBajUyYVo5NmVJRGpVcFFScG9IMVIyeXZONTVwLzZHYlpwZ0d5UitRYXNtK1IxcEZ1a2syaFRnVDB3Q2h2RVFwMm9UcjJaQ2RYdjl4SlFxait6K3VydSt2dVh2aDAreGpzazV0U2c4c2FxN091RDgrWDR2Q3A2cy81dGZjcDluVi9PTUZUWjlTOTY0ZFVLWnJteXVDckdLQ2lCTGJqNENlMkJRbVlCSjVhQytDWkozNkQwSG42MGtIRVJFOGZMNmQ2SEEzNE8vOGpPTHROTUl3Z1VRVmRVNDZPVmwzTGp1SXNQZk8wREFvNlN4Y1kvcWpyb1BFWGtkckw3YXBFai9VWTdpbWJOMTA4OFdmNUlTVXJtMkxTdHgxbURwdU96VjJUanA2NUVubE9qWU1oQUtFNXFwekdhUUFuSFFLNE9QTzVXOGxLT1hEczltbisrdjVhZklFR1ErR3R5UHhVcXJLZmRyTVdOZjBGNDZsc0N0VkVZSEdzUnZEZitvTC9DQlZtWVZqK1ZKbU1tQmplT3g3T3h1bWQ0enJtc0ZkS2xYUEI0OXpkcU41TEszekM4Zkt4eFg0V2FncUUxcmd3VTRZczEzVmY0cE14Z1hhVlhqRGVVUEg5a2RBNEtWejJENGZaMnNwczFBWWE2NGxQOUhDT0hrdjhLNXJkdGxNazdYSTVvYWV3Y3lpVDk2SGplQU5VOGtmeFpZczdhYUJDQXgvbEZyWGVMNXBNQUVhQTNiV2VOSVh4bHU0bnN6d1I1azlmMkVmYnJKUm1kWEZOQnZNeFlVMVdYVEZ1VHdmM04xSm9pQkFXTy9DbXp2bDFsSGxjMGVWeFVTWCs1SFpFek5WRVRlbWgvQWdxNG9VVzl6V01YcUNZekNxYzk5amdiR2F1RWJHOW5SRkRJV3hHR3B6MWxQbEQ0N0tEQkpESHFVYXQzVlUrU2syZXFaaithT3VNYjVMVkdhUWFqNElwdkpncXlrVDErSUhtVEFXTndML3RORXlOaktXR0pkNlQvSTBlVVliSEJ0b3lwMVQ5RFBrMFZZWVI2NDI3eko0VGQyTnlVdjVXcnRiZzNtSzFON0ttY3JuanQyTG5TblFYR01zQVRQckx3Mm03K3V5OVVtVnU4RHNzYTdLTEZMREh5WGFITzczTURHeVlhQUhzNDBSc0s3Rk93TTc2MFA2Y2FjQnV6RjRzTFNsYmFyenMvaHhianFQSEp2UHo1WnpXcjFKWlBFTFJBZFRKZDl6anI0UnFyWTkwd2UwTm1kZFN4SERhUzk1TDNCOVdaV2Z1cHB5bStZNFNsVkZvdlVSV29QenFOQWIweC9FMm55QWFMWGFienorTkpoc0RINEIyemtXUDFocmN2L1I1QWV4THM4aVRia2QxTll5RmpjNkk2VktUNlNOSy9ycGxxY2RaUmc2QWpkMFZIL1FOWHp4MFdTa3pQTEJVcE1HcnNyTU5wYmNweFdtN3hxeXRQdXNrSGhuUGFNbnBkcG9zTk9VQ2FQTE02QXdvNlhLRExwR0lENGl2Q3F6clNyUGdMbnIxdGZ1enphR3IwVWFqY2MxK2RGU20vZFR1Qy9DdUR2Z25HaHV5ZWVPeGJ0QTRFazZzU0tJRTNIUlorOVdUeU9GRnVmemhiWlFhSEVrWFV0WDBqWDRmTC9zMG1ZZ0FZR0g5TWZleTR2K2xkSmxSNHNWK0N5T0J2ZmlZdmI1ZmlYZWY3NVh0N2ZjdVNQeExqQThkcW56MGxMUDZ1ZmQzQkhuZWl3Q1EyRmp5RStFOFl4V0ZiRnJadXlGS2krU2ZOOEltcHNBZzVkY2sxbWs5d1FlTUd3ZlAzYStuclF3dEQ5Y0cwVDJPajVOSWxEeE5Mc1hiMjQ4ZGdIWFpUSVNiZkVnMVhxM0VEZXV4ZUgxbXZ3bzB4Qi9RakMzODZ3eCtoZE12ZUdmMDE1M3dBWEorK21jWFVFK1pQZ0xSeWpwYVFhc3NSZ1p2clVUdkdIeXFOQTNKYjljaGhpK1ZjNWpnQWJNWUJZWnpEazhEMCtXUEtEUldicUwzdHNaN1V6NDBVb2JUNERadTNVK0xXbnlMT1kwMUhjMVhzdzBaYmFEZk0zMHBTZExCcGttMzFYcjhhc3hkT1dXYk9NaFhqaWVSSVkwNjJvKzVxZlRUSUJuNFVhVnhaWHBTenR6aDlkc0t0SUduazF5VGFnZE0wZ05YMXBhUElJUG50VnlUWitRZkNqZ0dxN0tNVFBFTXgzSXo2ZHpOdEs4bG5QcHo5dzdlSmE0b3ExNHU2Qnp1a2RyRW1Pek93TnFid0tzcTlDeDBSbGJYRFI0MjFKVnVnTkVnNzA0RVhnSjdpL0VyMnY0L1kzRmoyaGRIcVNMOFFSb1Bqai9sTXV6NnB5TlVzTWZRRnFOREtaL1ovcVNyeXRPYzYvYStPSUZrbFVFYnlyNEwwblBVeCt0dVRuZVRrZjBLQjRkcitCMUpwUzl2clNxbjVOdHVWOW9qeUEvNUtYVTRzRVN3M0orQVhGaVF2aXZ3aWFmTDJrTDh0Z0ZiTU94SDRUeHFHdjBSSHdHWVYvSVUrOFA5czBNNW1sdkhRTEhscnp1VHA0dElmODd1SGRqK3FhK1orRU5lWlp6dVVQb0dKQjNuMFA2Wm5SWjZtbUtRSnh4c0t0MGoxbW15U05hVTI1amdRYytQUFAyL055NThRYmx1ZE40eWRmbFBoQzRTUUVQYlRBSk1NQUVXRDRBRmlObFdPN2o5cnFzT2pmazNtQTVNdGNVTGRJVUM1Z2UrMEhnUmFEbGZFN2p3ZExpVmlta1hjd1BDMzR5ZEFSZWpMUnM2Q0g1clV4U1RSR0JtUW1PRUdEWnM2amc4d1FPL28rY0YvT3NnbjRoL2lFc0dJYWhSOHF5cVlMSG15cnRNR2x5ZjFXdGl3V0dmNGYyRVAyZGhZNEUrYk12Yml6bUhPa1drSytpT2ZtUkQvVXJBY29Gbm5Zc3VSOFp3WXlHZW93QVpSQS9Tb1hyVWFZeEg1dzcrczR4eDVPdTRTL2luUGVtbWl5dHpGeU9HTXprVDZqRG1LU09wTXlRYkNMTzVlNVpudXduUUZPR25zQjE5ODQrbEZFQ3g0YWEvSlJNZzFrNDdVMkF5UXk2cGo4RFV5WFhXKzVEUjJja1lFSlpEODhtTTFocVhOODFmV3RqamljYjNldEhSamJZMlhKL0NmVXl4QXVEMnd0aHhHYVczQWVmWlhnK1ptQjZMVUs1Um12M1hWK1ZuM1phRTljTy9QdkRuOElJNllLMHhYeHdkRjV5amJFWUN2eWdhNDNacmpXK2RUUWY0bEZ5VmNZNXJoZnlTUVQzVFlkNjZaeU5kV1ZHUDQrcmNoNlAyUDlNbGZ1Qk5oK20rUHpUK1B6bDV4L3FPTG9peHZnOWtrTmJBK2trUTA4SDF1S2VCdGQza0liOVFhVHhlRnhSMFlBSkpnQ3VXMlZBck1sM1NIYVlQSkExWmJLRGUvUEpnM3ErR0txS3VEUjZ3eFR5T1owZjBWTWZiS1k5OVVtVm43WTZmLzJFOUYwR3BGckJ5N3hjWnZEUkR2SnRWUkhEVDk0d21BYUYzb0YwMlpXZTA0KzgreERlY1gzYVZsancrWjcyRnI0RTN5OTErUWtzZXRKU1phU2R5V2hkZ3hNaVpkN2ZRZHF4bE52Z0xmQnd6NDkyMXJXVW1mNGdnM0NvQ2h0SmhMNVF3S3d5Z3kyeVNSQlBRL1RHM01xajJPUmQ5eGJCaXZZNmx4UG5CYi85MDJRRzZTTG44NU9zWER1V1J6ekFaNkFibjkxY0QxTnJETGJhUFQwUXlIMVphQzdFZzRaaGh6Sm1wOG9XbUd5UDg0bDJIYzNVSTkzd2dKZDRkbnlhNlg1ZFVVc1FRNjRKemRGV2xTZVJnUllLbFlNSk1CVUptTDI3WExBMWtGVW8zOHB0Q3BtZEVZaVpKZE9wTG4vWVdNdVJhNHpaVUwyL3ZpbUk1WTRZMzViS3NXOE1XYUpWV1hRdC9ob0p5bktUQ1FiS0JiT3RKdCtpOTgxMWZ2Slk0OWpCaE1RQ2hRWWhPSUhKZkVnMXVlK3FQa1EyTktpMmpxYTROQlFDcXJ4TlRFWmFtcjVFbTlEb0tZU2l0Q2NrRHlqSHB1c0JhMjBIYlVqblJCcE9iQVJpZ1hpa2JXcThCTXpyMmNZY3I4aUY3cldGRzRIR3lhMExYZTR2amJHMGdsUmZhQ243RWxISVR5bW1Jb0VicnZhazF4WHRHTEtVYVl6MEdXclFoWFU0R2VlVytxaFkwekRFRW5WZmF0N3dZcVQyN2c1SXovUG9abjVJNGcyaHBqRlM1VmtvakdmUUdnVEk4NUN4RWVUQVJzOUtoVkZsMFV3NWRtY2dxVFdpQmI0Ym1iMVpaUGltSTFZYjZDeUtEY3pZcThWS2hCb0psa1FjNjZzeWlITVB3TkxvVFVBeFo0TmJGMXg0WlVLTG1WbWdmVEo0c0lPd3E4d2cwK2FRdTBnN0k5ZmlwM002NGZ6UlZwZEtTK09DdE1UTXJIK2h5bEpxUVNrOGIzS1ZhSzNML2RVbmoxMW9jaGR5TWxxN2l4Sk5FVjBOY3FSN0pEbVIxZm5KcTFseUNTVHdTWUczWEdNa0xkcGMwMTRkdHZUcW1xUFpZNEdLSmZWV1ZTYlE2b1Y0M1gxeXNQVTluYlB2aTBOYTBOR1VZek5OR1hWMVpRTGdZWWN3YW9nckRoMkJveXV0azA5U3VKK1Y5MnNMcFdwc3dYZWM0Q0ZKMHBoRGxXZEx5QW52b09Zem5td01qdXd6ZWY4NG55Q1lCVzZZQ09Pa3dORys5anUrallVeHBtUElOSlRXOVluQTVKODJ0dHlGREcwMzVWZ0duYjM3MEpHNzNXb2V2dENpS3dzMGYrZVVjK1Q0UXYvalp4c0Rhamgrcm9XMzdGblJWdlVIRzJzOG8wMS90SzJOd1JXV0ZVaFY1cW1yOFFjdDRSWGNVOE1IcVFZdEVXNzRkRnRZZHNSWUtqTzYwcFFKWGRISG5tV3hWQmN6WUFaMzBHcUMya3Z1SlJLOGZXdWpHSmRGNTl0aUFLMjM4WmtHckppWGlSdFpIaVVHaHlVNXNlN3oxdllWQTNZSVRlMEN0Mk5MSzBGVHJpc2NjeE44MXIwS0R6ay9SdWZPeklZWG4zT3RUZUFtTExUR1JMa2ZRTXZrWGg1MGplRE9FN2pKMUpJbndQVDd3T0tsM1IyMDlLNmxWSU1DYnBGYnkxRGpXQ1ZkMVpjeXc0Zm5abFliYTRHOFk3Qk5wRWpYZzRsNFhYOS9sd3N3d1J0NjgwS0xvVWRkaTNkSGhtOUZoaS9Oa2JYbkRiMEY5cHoxOTJCcW93OVMweXhoaHBhbW1Pa3lEZmMzaGMrUVorYnFydHJUY2E1cGpFazZ4VGcyL1ZHcU1RdG5rbXUrSkg4cytPK2lKMjVNZndGeE43TEhJc1NkYTR4eVR3SW5OT2VwZUc1UDhqVWZuRSs1NFVyekFURDR1MXhPWXRtejhDVlhHNi9ndUlXV0JYL1BDbzBKNGdkNTY1aFJBUEg5U0p6MUExcmtDaWtxa0s0VXFOV0pPMHZXc0FlQ29PK21FdFNxTkdRNWJ5L1BHMXZ3ZG5UT3lubXE5OSt1T2NwaVgvQ0FOUTNRbW4xZGxtS3MwSmoxL2ZOYjl2VG9NMnlsRmZ4SHhiY09GeFdQbXdDVEgreDBSZHlZd2VxQ1BLT1dNb2xiZUVxaHkxenAvQ2l6dUg2bXlSYnkzTnR6U0lkSUlZeWdCaTV3azJOdEl6TWpaVTNzbUdQSmczU25IL1FtWWwzcDRJMkh0Kzl4S1dBaGFXWFNZdjBYdHpHNWgrVGdPRTJ2NUlUckY3Q1ZGbGdyVHgwWE1sdjZsTXUxRitEMUNhaktETndmWEJQTEVGWWZNOHU5NmxiT295VmVTa3oreWJWNEtOKzJOelhleTkybG9nOWlpQU9Sa1NDdjlLSEZZbVlEcHNDTnhneG9xUE5ndkxieEY3WFNZNTlWcHAxVVgxdXQ5c3Q0NGhxK0JTQTcwNVJWTEhEaW8zQVZEbzQ3YVVqbkQvQ3htZ21QcE5RWE9MZGcvMHVENlc0TnBnOXl0cCtqR1AxZUcvNmdaNEJjTFVic2RPS3F6QXlZdmRtVndmUnAweC9Fa1AyVTl0R2l2R2lBb3RuVGVHaW9Edm9HVWdWUmY4OWdCalMreEJwNnBKcU1WUWRvRkc2ZG16R2I2WEtmMXJ5aDE0UnI2a2s3cEdMd1Q1SEdRemd4eWF2elhIMlo1K3B5ZnZGRnpGY2NiZVN3aDJyOGhFK0FQVjlWVzhRTkhVMSsybW5JZWN5bVJ1L091V25IMjVvVWp3Z0h2ZGtHd2F6Z2YzUFRaQ0ZkYjcyYnhoeENvWnB6N3RiMFFXcnhLalFsR3ViSE9ZQm1nWm14WGNQSHF1U25qTzJhek1LcG15TmJCODQ5NVZobzY2R0xRSEx1bkdhaU9qMlVEdXNESnNwd08xMWVwN2NjbWgreG1zcmh0M1ZVMko3dkFsWHU3eUNlZGVXMndHMWdadFdSYTVnWlRad2V1U1N0TGpCdStLY0kydVdDSnpqQ2NwamV6cyszZ3RkMk9keUU4VEF0RlgySkMrZkVndnZLVHlEYlRNeXgyRWRPUlU2Q2FqRm10VlhiM0RsY09YK25IQnRBdUNaSU5MZXd1eVBzdEJwMzlRcFdVVnpYSDNKMklLL25zemQ3VUlaRDN1ZmM4SDN3MGx1RlE3WlZmcGlibmphR3NQZkltNGZEenBDWDN3N3Y4ZnZET21IaHFUMXY4R2VoRGVuSmRFN2ZDQmxiM3ZiZ05aaUowV09CNlk5b2ROdk9EeUN4UjRiSDBrWlczTVN6TGo0d1lDZU1vRDJoUlNvanNjV043WlJqWFdNODI2Q2JkU2p2NUFHanpkbkF4QXpXVVdXTjFoUUIzZmlUSHU2cGN4U3Y5M3YyMy9CRjluVDUvUHR2bDZwYk44T2Z4Wllza3JjY2EwMlcwS0Z0MkR3WjJqY2Y2dnlEQksyN0JXY1N2b0c1Z0FjYTZ1YWNSeWZUNDNSMmxkUE1URldHTDNLNmtVNjAwanVQYkM3aXZId1BiZnJWL0hrVVFIL3F1MHZqS25RZWg2U04xdWV4anRFZmE4cWRJL2hhWlBEU2JzcTByRy9lRDFWbVc5MjJ3am41Zm1UNEloVG16b3hnOExtTit0eHRLS0w3cHQ1dkxTdkhabUhyY0g0WFdQd0lSV0VndlprL2NFdDZBSWVUSDBkanEzWWFxL0N2TXRlcDJpdDhBYXczVzBMaGMrdE1tN3J4aXp6UGtiNjJnNlRCaHZkUVdLcVpFUFdSQzFtUEdVakozb1dEbnp2YkNSZmdpMUE5UEVTcVA4NE5odlNPNnRML0FxcS9saXkxdWFjSUZvUGs2VkgzV1RFUEVWUnhVNWtXMkJXMjd5WjUxazMwckx1RmRDUGU4eU5QazdmN2wrTWw3SDBTcGx0Vm5nQ0RPMndTbWI2RVhIVDF5M2VwQ0dSQWwwS3FjbGZwT3NGa1kvU1FEcjZ6c2JudldySVlXWnpnQ0loZE92RFowcElubmkyN0c0Tkhib2RJdzVmeHREMFhvdFpML1FQcndNRnJneHRvbWpmWHJ2RlNyT1dCQ25sQTFSNWVrSmhaNEV0SUZQaFF1R3VhZUVEdVpYeVBnZHpLU3ZLK2VUY0Q5ZWVwRC9FOGlUVVpIYjFZNEtXZDBiaWZFRGgyWXluaTFsTEVrazVmNWhJcWRYaVNiVVA4M1d2eUxOTVVzWEEvelpCSTRvVG9PSXVGWjgvYVdHMm1KR0pYdzBObUpEeHJjSndYbUpGM1A4YnR2Z0NwMlJOZHc1LzliRDVEbDJ1UUprQmJIZzdXT01LVEN2NVN1QVgyM05JaVBFZEkvU2xkdGh2Vmo0RGFFM25rUGhxaHVXOUlWN0hBTi9GN2tBZlVWSkREYnVKaDR4SzFkU3kwTjhmSHFGMDZwN29DOS8xMmoyL1dBdnkycGRzTjI4WUxMVE1ZdXNZL2kyQUlFYmtleGJrbXEzQ2QrK3JWZkZ0ZWh0ZEVkY09sTi9VQjNOdmRZZHRsYmVobSszMGgzdlJSRlNuUjhGWFhCRW51ZUVENmlKYjdsQTI1Y2o0VTBVbklaeTEza1M2SkkxNncvcVRMZUl5YU1jMGcvelBJR1VDaDMrMEVSSFIxbzc4MnZqTFpHTGtqUUE4czJtREFTajAwMXVFMktMb0pydkdSWTJtRGhodCtUamdPeEdYaGRERjRLVU1Pb09JZUVpc09tSWsxYlFFa05ORGg4cHE2UGJwajRwK0E2ZlgzNzVDUVhrcmlIUFozNmpabElNSTF4NW9pcEViajRCTVJRdW5DbDJKTkh1MjBlWjlrdWxGTjhPUlJOTTFJRGRVZkxhZEk2TGtiMHdjWGVhUlpxdS9jWGFGQWxZclQ5U3lHaHJ5bVRORGR3WXVaMnJmYUxzR2tDL2NkTXlVYStjekYzbVJqS1N3U2NwQTVhanpJWHM5QXVsYnV2OHlnUUxTVXlWSlRiaStFVWRLSU5pNmRjMGk0R3owcFU1bUczaXdWL2xVTm1QNEVyUXZmWFd3ZGl4blJLdU9pdWFaekZDVXpOdjFCMXh6RHVXSlBBSlZ2dGp5VHU5Q1JHVUlJS0xleE1DN3R0akk2MmV4KzY3eUphNDdablpMZkdWUndZY1doN2xTY1dZU2YxOE5yUTBwVUxJd3QxK0puSVI1bmYyOE9Sc0IwMjJIRzk1aFlvVmdRYTJyNG1sKzFCc0diSE5ybmdsOGtxbExod3ZLbFRFVVJZRW1nS1hleHdOZm5tU0poS1M1MWJsc29icEJCNTM0ZUNjK1ZzWjl4MWtVZXNUaG5mWGlHalo2MVE0cFcxb2MwNVJtOHRLckZIeFJ4QkNRUDRtZXU0YkZMS1B3TmorMmFIT3RxZ1FqTVBIcXlpQ2ZRbFZ0NERuYTVVcGNlMkhkUTNwdHgzVjJ1aktFemZvZ1dxdUFWY1FQZlRUbTJHbU9jMzcyMTBvZ0ZVTlpFalI2ZFdCaXpCUjVYbXZ3RStUeFUwT3VSeEg0ZFIzRC9DUnpEOXJuTkNNOXdxNi9pdTNqYUhlSkJJTlcyTC9ieDVQZkUrL0V6S1BxUUU3RHRTeWkydHppR0JzbWpoUy81MEZDcGFIZDRJWXdubmlyZjRvd0lmcERwU3VTaTZFU3Z2LzQwdmsxMStVTmNLajJOOVU5YjF5a091R0RXelpXemtuZE8rSnFNZVR1Y2psQjJ4c3NDc3RwalRGNllOYkVYcWZ6TmUyRkJvd0VwejhNRUtha0xLek42MGhiUmN5L25YL3hzWTZKN01URlVsYnRVbHdmdC9BVXBvbTM2Vm5WWHU4OXJDbjZ4UlJIZTZMendlZVNwZE1nNGVaWk9Oalgva2orSXRjVUV3aDRadnZuL3EvMTVrN09DNlRKdTFWUEcwSUNTUE4yWGx0YTQxQVZXZFQwT3kvdDJ4UnNsWkw1YjJ4dlAzdHF0VndmZkVXbzNJZTNDT1ZUYmExZTN4NU84N3Q3TXZVMG1ocVNIUThTcTVCR2ptUWowTnU3b244bmlrenhKSVNHU0ZGNUV5aFB1djhIMmg1N1pBenVMbDVKUDJKZVZJRlZGdG5Cd2VWQW44MXhWZUUrNG9CdDN6WGZFY1VuZWx6NDRIS3djdC9rcnFxUWprbWJaUVc1ekwvTkFlU0tCMGRvVlNYcTV5cFBoYzJBNnVpTHVOUG5KcjFTbGhZUHd3N0dZaGpoMFJaUmZEOEZ4a0crdlJwTUMzd2VhTE80RXZyOFJ4alBhZ093Y21vQk1BZ3p2L0NiM3B4NCtEMUNWYWJ2V2FMdmVLZkVqa3UrZ2FHMXhlZjkrMHRub0lMWGp6dVdYamg0RVlhSW5YaGg4WHR1UDNsT1J3bndhSi9wS1QrejFxUm42blpNT0dZME4rNjN0UDFNN1RqcVhqenFJN2E4bkhaeHpQQ3V5bFdFYmMyM3JpZDI1VE5hcGZiSmZ4QUIzU3RZaEFQYTZTS0hPTzNjNko1MDhVM3lJRThYenJsV204bGZNNXE1c1lLUGxvOHozem1VSFBiQTdKeDA3UmhVUzdFQTNnRzNoWlh3OTZlRHNhYTdJNGE3bGJlTjNuWlBPMm5hOE9GbG5lQ1ZyRzloNmJNK0lwbzNFN3U0cDNTbkhsZ3JzbGs4d3Fza2NiUHk4dlBJbHNYMjI2UnAyb3ZjNko1MlZGMWhsM1lUT1NZV2hxVzdZb0hQWnFmVWpWaCtINmRxMHkza1F0cENvRUhOSlFlNVBzWVVZTUxoU3kxcmJjWXlCMTlQRS9hd25idWV5VXhVTVFCVEIyUkNGR0VGd3MyeXIzUDY0Yy9uYjd5ZWRkUWlhaFN0aVYxOFREU0VNNkVubjY5ZVRUbXk2dG84a0YvSnlDU3VUbVlXYTNIV0ZaZWdJdmt0YjQrSEZOQnNnNzlSVW1TMTFYa3JVZVg5ait1WkdHMDljTGJoTGJxL01UZGt2RTJLa0xBVmkzK1FYSHVSVWhYZE04SkJIMTFObHNVanZjSTBSbTZFTDRVQ01OT1hXKytTeE9QMW1qdHVTS1pISTJNdTkwWUszcmFJOThvaUgyck15QWtTSWNZVE9udVQwcHR6UU8raDFoMlBoWUczVVgxVllWL1ZCRE5jTjF6bEZjUFJUb3lkaTdnMkt0SGZVdnZTbTRuRnFDcmluRkxDTko0ZzdXanlBNjd3UXhuSHVpU3djSitTem96akY3LzNScWdqK1UrV25POU5IRjU0bzZ3SHVwK2FQWXBOWnhKWG5jbExkSXNHNVJyRlhwWUVpT0lnMFEvUTNUaDFFZU1ZcHQ5bzF5ZjF4RzAxQkVyLytUcmt0NE01aDJkdjM5NlJIVmFoU1k5RTdFbmF6SjJhNjNBL3dPbGpYUXNicU9YcW5lRzVvamNXdHVmc0E2ZFpVUnJmcm0vc1BLeUdnNC9yNHhhVXR3ckdIZ2lUbndnVUtFQjFENWRsRWV3eVZkRlNTd0VQdjdNbDRtMEFsZmJxWWpFUWFmQkt1WjZNRkVDZmlDbHpkU2VJSXZadlQzaU1KSzVjN1VuSGErK3ZnQVhHaWpKNTZ5andPcDkzeWQzVGozZTNOZ1ZQcFh3ZVBuTkZwUHVZK2p0cjMrSFhqTTllSnZSd21ueVE2bExPdU8xWEM3ZlFlV1BadUdNK1dvd0h4UHZxY3RjRjA0TFp0R1RwMk5rRnBZWmhYalRMVEgrWG5GbnZQOTlvRU05cUVXaUdtN2EycWlDZ1lGNzBEZlVPZGR5OXVPYnF2ekYxaktoZnI2cjYvNWJiTXJkSWwzcS9PSnR5RURNZ3RuRmVEYVI2SXNNZWI0RnJLbTRRaGliLzhOdVhPSy91K2prZm04eEVCc2N2UWtiTUpFUVNMNE1YR0dxS3gwcmpFZTFZNGxoZll3ZjJxYzBxVzRuZ1Z2cy9ERzM2dzFKVW5mRjZ6MVRQbkZhL3Q2Tm54dTVHeGVnS0diMEYrZFNGY2pRWUVUaEZmTFIzRkI5YzZhZlpwQk1qK1lQcC9DVTFWc3UxMTh1Rlpua3NtSXJTOGY1NXV2MUVPNVdmOW9Ed2t4M1kzWnUvdU8ra2dQMk41UXN2TGFTSEh3YjRWZjVBbUd2eXN3RTlYNHdFdy9CazRObmNkUDJ6dDd6MCsyWnR0R2p6bVpUU0JhZHpWZURGQ2Vvdy9paGZOZmNpdDlEMWNQRWRQZU96STdNMjZVTy81SVhJY3oxRWtIcjF5RHZFRGx0ZGRUbHhZazN1UHZSS2x5V0srMENaMzlHZ2hZbG1lSEpvVDhscE43dE82UEtyS1hYRGZ3eC9vdEpJeDBaNjhhYVZGcUd1dFpyRXFnK1FaL3B2b2N2OVdrL3NCMWtHR1QrMjBtVHRFNlRjY000QVdObHVjYVJJM3JobE0zRncrUlNqNkl6dU9QME1HNlQwdnBWcFBET0Y2YnBWdUsxN1F4WlF5QVdwUGxCWXI4QmI2d2o2c3plaUNjUzJ4clNsSGdNbDgrR3Z5VkNqRG9mN0F1Qk1qRUtIdTdocXZwT09iVVl6azJrMDNDUTFsWnQyMDZaTXZQYXZCcS9DYWwvOFFGL2Y3YTQ0Z1BCb3FuNUhMQlI4a2xrekQrWmhiWXR4QzdsYjBPOWt2Sy9MRGRiaDlmaXI0eFlYQkhteWV3UXlnM3BZS1FYZGZWMmgxMlA5OGV4SjdwN0VOblFmS3Y5SU9mSUhldDJjekphV2VkVE9LazVLUEt2RjJlcVUrUFVyRSszYmI4QVU0UDBvN0tGaEMzSS82eS9kVVNqRU5zb2F3eWk5L01JNCttd0VicXZLNXB5amxtbkEyek0rM0g2ckxXVURpWjdKdDBvRk50dDNqczVPTndUd0JDRk9WcEZiQjFxek84Rit4azVSUlYxTm05QXZnck5xK0ZzNTJYOUdQMXhXcTRKYkcyU0xYUHNBM0JaeEF3djlhblhEZlYxZS95RVF3NFdUVzBrK0VMMU1KKzdRZURUeXhhdU1mbDJWZUxXTGNleVZ1dStjYlpSNXY4bjliZUFJT0R2dE8rNU9FK2FmNlVWb2lzMThOU3hVWjJuYU95UXZVbnk5bjlyTW43N0MrU040UVBYZSthN2JUWk5jU0JQaVRkUHQ2d09CTDlLUVdHUlFZL01CVFcvYTUzQVBVbngxd0FYM1RPZWs4ZXFCZWp4WTlPR3RVU2o1MVRlTENXOGp5Nm8yRjI1d2YrRVZGMktsYzFEZ2dxNWh1Y1lXc0VXNHo2ZDA2cGovWVdQVkx0bFM0dm5ZTVhuTFJCVzQyWEF0OEY4VVVhYWlTYTc4djhMTlFsNTlXdFl2Sitma041OTNXQW12TmpIVU5IeVdyRnZWZGlqalJuY0M3RzRPL2M5QVZ3SHpybU13SFZKWFRuck9ocW1nQVhTUVdzUmx6bHJ3QzZFODlsclhHSXFyeVpmZ2ZIS01uaHBvaVZIZ1lvOWdSQjduVE16YXl1UE1iSVdOM3RuSzdxUVVYWngvK0ZNYld4a0t3UURML1VGYVZOZmpCRXJITENnYlg0UEhmVGJoUnRVQU9Yd3BQNjNHRm01dE1jT3lNYlY1aE9KL25rRVdYcWc1bXlmSm9oVlVxYVF2eG9zMG5Ganp1eGZnMzJRRERVTVlJcys4RmZ1YWEvTWpUNWFjSXMrYmhBQjFKWDNJMTduai9LWk13eDhZb3EvQ2hOVTJBS3VOalhWUS9GZ0R0UE41RlcxVVJRNEVUMXRQZXJHOW1lZURCK0hhajk5U05OWlpTYlg0RUJ3ZkhEZUdlb1hvYkFsL0VQbTl4ZFVWTWh5dGhUTVJCODZOTW01Y3hiNnNpUDlIeUIydHR6dVpKMzdjcGh5dndPb0lYYi9CKzVja280M2l2V0pWd1JlZXUzTkhxQUt5NDJtNFdIdXRmcXQ2NXU5Zk5SWERYNU1YeWVSSHJtRi92ZERYK2c2Zk1JWHVvMW9zdjVRZTFHTzQzbmJzSkk4Yk5CaVZuTTZneTIrYkcreDU2UnMvelBWcnN3WWYybzFma0JuNzQ4N3RvRTRuUmduL2djMERHRkdIMm11ZStPV0hpUi92Qi9EdE5FV25JNjNFUS96QTErVkVHR1NXVU0yYldKOTZYWlRnVGdmdndwekNhclhWbDZPaHluMUhscDBnckdPd3VSSW14bWpMSmpKN2c2THdFaWJabjlGQWhrSjNGRDdZQ0x6R2FNdWtMUlRFdnJsNkNzeXp5TmI0bGlxd1FVVXhqT0RlNzFlUzcxdmRGSVpocHdMb21Zb1lpTUFNeXFMdGVmQXpia0JoK0lwaU5qSHpLMnhMWjhlTUp0UHZQNzJVVVpIZmtmb2YrczZrN0ZWRWRlNVVWaW9vUjR4bXd1T0hLWkpMSUhMTkFxOWJvNGJMT09QRlNWMjRkd3gvUUFuL3RpTmY5ZTRGL2NsVmZpZ1hPalkyZUJVeC81cHJNQWdvNkd1L25GdUlxMEJWeGw1ZmNERzJGRFRXNXY1dHliR3BrN01yb2lidWJ1WENvMmtKZ2NjUFE0S1cwZ21ISTNHWnZBQWMvU0pFZkJRbzIrZHlaTGZOcUJmNW9pZGQrY0UzQW5KZmpyb2lNeEFQbGNZbnFBOXpRbVl3K0lCb3lVZGFYdU5NWnNEVWhjODNoZzNZTVVYSTJyN1F3b3JFaWdpS1E4cEs5ZDQ2VWwzaXQ2WVMxUW5kNTRTS2kwa2ZydWc5bUFINzMycXU3ODFyRVV5dHVqKzVwZFpaS0dFSU5yY05GSmVlblNJOWtnWW9UWmFwaVhUZ1pKbXF2VXRKYUtyZXh0aU9sYWVmRGxjNlBkclg5SmhKd3FtS0ZSYVdXZmkxckRTYzBsNHBOYlY1ZFZ2Rlo0OXhRVldaVFRWazVVeUp4cFdMNjBQNFdJemlPeFk4U0UyVW1IdDAzT0I0Wk4rTGM4QmJFY1k3UGZoVmRPQjk2QnJLdG5uYUhjRFVoQ3NEVjRGbGczbkF6WjNHSjk1ZFVHdGtMRks1RlErYit2NjVydnF5UVFWTHhnVzZWRFpnbmZlT29OM0V6RDJZYnd5TjVSbFB1b0ROWFpHV2lZb3hWOVpPYW91MWFIRlNNVVFacXJDc2FVdFlybVdQdElMODBHMUYrVVBFMlBCYllZeFo5QnNEaTJPdGNtQlBLZDEyaExwVUxmclF5ZWl3TmVRRmVTMTJ1VlFYS01OK0ROS0FpT2RaZkNaeTcxaFN3SXdweTdtNWV5czhPUkxlK3FIeHV1WjhFcmR5OUtISjNWY25IOW96VE1vS3pScE50ZnVObVNYak0wMG5ZV3pLY0hXRTF5RXplZFEydktLakd0cFIzSGpyUFpOOVc1N2I2Qk1hRmNKMlA3WVI3eGNpSURObWx3ZlJUYU92bU9JZjRLWk1DOStIdUE3VW5Sa1hDSUZ3dlZLN3hIZC9NemN2bzQwSndaY0lkcWFQMTk5dDdKUDdibzBmZmpFYUtRbmxsa1VGc3RCeE80RU1KRE9VYXBuTENQQmZwVGU1NVc5R0pSaEVaWCtDbHB3YU9DRDVjS05wRDc3NDMyZXI4S0MyTEV6YktpQmNaeTBlclFEQlZIQjlaSHJ3WXUrVlRBenVUbDVZWUo3WDliK0YzZGJqTHp5cFU2OFZKcUlFWXFjeUlwTGRFVXlZQmtyOTVNVUlMbFNtWDZCcmV2T0s4Tm1YRS9yaHRsUWFLeUdXOXA2TE1jRnRoNGQ2dExRUWJVZlo4bkJERjNJYmVyVGVwOWd2eGJ5dXllSGRqS1hjNHNRdkMzTlVpa3dIWUFCcXY0dU1PSGpiVklDLzMwS2NtZGdJUG9EN3Y2NUJuOHVCQ1U0UlU0TUpOZnI2S29rQndYU2hCR2RLSTVJT2RYbFIraGpEeFlLWHhVdnJZV3BLZGRxWlo2TnpOYXhVeTdsSE1UZyt0QjVXbk4zb1Mwc09OM0I3US9GRmtqRy96ejdCVUdmeDVCRG9oaHhyOWF4SG5Ga0FGaC8wUFVCZU9ERjdNTlBtOGhLOG9HSW9xd0hrb0NYdFBoc0M5MVAxQlpIaERiOG9Kclo4YWFjaWxXT0RFZmQwTVZiSWp4NjFWREN0MW9nblVhMnU4blpRVHBmMEd6OUVTWlJMVUVxU3hFKzYrMUhGS21xNmRqeFpmYzdIMmFJOTJqeFJQcnAyREFCZG16ZTNjOWlJNzMxRWhaaTZqSXBycDBhSmF0VTgwMUhsblVUVzhVVVFXM2ZrajN1bzNxbStRdkllUWZ5aGpKT2QxUitiZFFkNVd5ZVdhSFgyeFgzUTRwK1ZobzVKQmF5Ykhvclg0cWM3ME54YlRYeHlxRWxFVksrMmp6MDQ4dGxlajJhdHcrSTNWSmh5YjJkZDlwMVhoMU5ic0R2VDVLNENjUFJjQzE4L2pUYmExTTcxZ3BCaDltcXNuRlBKeFIvQ1NRYU1BS3FFTFlib2xDM3czNFc5VWNteFU1SkY0MHg4azlTTFErYjNjdFJacDh0T0t6Q1lpNlI3cXFHWTJxRldYRU1tNWZnenNqU0svQkwzeEkveFpCcnFJZTkvdVZSOXF5dGY5b3QydGhVaVBmdGFnSWRzYnNxTCthU3JzZk1OcE9RZWNiOGlZS1lRQXJTa3VMZkRXQmhxZUZ1OW1SazhLOUlKWm81Sk9PVlBqbjRDS2pabWR3WFNCVUdiZmJoc09FN1pyK05KT1pVWmJUVWJaNTZFdXowSmhCTmo3QlNvTGxYOWY1ZUQzYityS2RDWTRVNVIrRkRzSHlwM21wVDJSSU1KT2dMcUJ2RGRlaTJPQVFIVHVKS20rOTdlYUJ0VnZWT296WjR3VmcwbUFEWm5XbmdHQ0QzK2VCVTVrZjVPYmlyN1g1UndvdDdreTgrOUVZU2NJTGxlNTUwQUlTTVZxc2pGNjRzNGFUMXlUNjdkK2MwcmdoRTNsSUdKcG93dGNROTd1T1M3SmI1ZWhiNHJsenBkbUttWERlVnVVaVVWOW1nejJtYjdOc3JMNWQ4RWFoK2lxanVmbXVsc09IUkpNTFpYdzhZRkZlOTdmV0Z5YkkzcXZqL09vZEExRnFRbTlvdzdnMWhLNCtlRW5TaFhWOE5MdUVBNzN5cEU5MjY5aHdMUVlxN25oVjVhb2NvVDZOOGgyZ3NldWRCbFYyU0djUWtMem5HM3piNVY1QWlkdXkrK1c3VE93bGFhd3NkRURpWWEvMStjVVNnWjJkRFdkWS9VdkVVQTQ1RzUzL3l3ZGRLN3Q5Lzh2NGIzOU8yUzRDa3dnY0JPa09PSHl3T1ZlZU9UekZqcjZoSk1maGw1UmhZYjg5bGIxVzlpdmxzZ05uVnJ3VG5CYkNLL3FtNGt0dkxNdzlnaDR2YWF6c09SWkhzRy9LanhzRFVaazM0b0diL0p2bHhWT1h4UVlWS3pmYTZ3ejUvVlRiNFVDOVBKZ0pXY3lMbjQvTDJCeDdtaWdCMmJXU0pJWE1yYjhQZzJLQlVENStkWk80S0dabEJjaTgyZDk0WG8yRjhlM0tYNlBhNUlZZVVGakhhdnJzY0VOa3luK2NtZlZqeDl0VGY0cHlpVTFNT2JuTitSWEwxdStaRlgyUFdvMmVJY0tIR0l1clBaVyt4ODJ5dWZGMlBtOVROdEYyYUNITW56YjgyYUpETmxqbjlydVBKY0RhMmFueGRlVlQ3M3diTlBWUWVUcTNiWmsxN2IyZWM1cmUvYXFteVJSZkhsMmhqT2E3U2ZkajRCOUdxNGRsR3pxNjRIM2lDRHN2SHYzN2lINEJ6VkhXYk9YVk9NanptY0hhalEvQkJVNGw5U20reENzdk1DNnBNcmsxb2VnK0VMMDVVTkFvVTg1WDFJUFZUcnNRd2MrcmxLdzQwdjhQVzNYQnY1cDdKNFZlYng1ck1zbHRiTHRDRGZSMTA1b1dxZnduMmdkTGlFcTRpd3czNFVSSG9qNnZFNEQreU5LN1QzQktkSDRqNGZnVzRIOXg0RnZuWVBRaVNrdm9KSXcvM3ExSGxPSjY4WFV2SmJBZlVMcElBNWhxN1h0aHh1YmN0YjRZL0NQaWIybTlJQktBdzkvVHY3MEVHTHJBN1ppbC9pR09GVjlPL3N2Z0hVOVRVSWZMcnNPeEgyNHNvTkw2anUzcGgxZEhOcW9XejA2anFubXgrZVBZNjRjcFlxL3VxVCtnOUh6RCtyZXRZdHYwSWVQN2ZSeWdqNWtqaWpsbnpHMURzT2ttdTJVR2xMQTFpMHZjS2ovb1h3OU1WMDdwdlFnbzlCSHlZaUdlTUppMmlydkhIMEZQcmJOdFozRWxCMDRYbURIbEJzQ2k0SUxQNkVnQmJwMlJybjZ4cWFDa0xMUUpsRWw4OHRPcVdHUzZLWUxYNGFKYTY4TGVCSlhUeWpkc21MS1MwNkxpZU1zUHF1K1lILzJiMm9icHNEQ2xLNERFRzRwRUpvckNBNWVsdzdRN3oxQUlqMXhxWWRPWTdqL2VlaFFYeWlTTVZNZnFkOGU4c1Q5aDg0SjlkQloyN3FGZjZXUmhaNytUbjJ0RGZvL1ozQllSSHZ4Z1FIeElNYzZucTAyYjc2WXM5WG1MRWtEKytpaVdnY3IwRDlNRTVmQ2c1MVE2eERrKzQ5MkRJNmpyKzE4aHkzTWVEYmh5cVowMDdUaitMUmxYWHFhdU4rQUl0anQ3Ti9maEIvNEc2OFEvNDVUSzJ5YkJrMVIxVjk0ZzlrT3pCSEg0Vm5vV2VZUG1RRWlDeCtudHhyK3hSeXpyRkJhNTVib01RUThYSHM3SkE1T1Z4OWlySW1VZkJTa2NXS3Z4UkRZejh1Y255MVgxaW13OFV6dktEM3krSFdZUnZFbHhHU0x1dlRRK1IxUFdLeUZhQW1aUS81Mlk2OE4rQVo0Y1hKQ2JTRWIvcjF0aHRiaEt2NTFRdVVsWEhRczYrSlhEYTlIVWR3eXZHVkhJTXg4KzdYRHJXM0wxUk16akU3eHIxTXZiTVZGdGZ5SHpzbERCNHNTTEVnS0ZucnlnSXFpN0QwczJBNzZvenFyVlZzc0NRKy9SeHdNdlYxdUUzZ0kyN3Z1dmN6N3ZjWHU0WGw4UFdwaTE3R1RFNG9ZOGdTZWF2Z1BQbzRuRkQ2NHFOYy9xRThCeVBJbjFHTUlCV0ZNMlhGNG1oZmp5ZVd3bmtCaFRGVlZnQ2hURHlnVDJGQWJqSExORUxhSWdXZmFsQmRUbGhlakFVNzNBYktmRW5zZDZPQmRMdjNiTnpoL21ZUnJTSjlGbi96cE40UDhrN2tRNndWUVJmb0xNcU1RMktMOWVFbDlLWGJtQ0d3bjFCNWdKMDBndmo0RWNXb3NiVE9CRy9MbEFWVkVldWhjUG5RYXRnQThGN0F2ZWxjckZGVyt3aVpaL2g1eHhJZk8xNSswZVMrVEhYOGxlK1dRWFBtL3gwY1JHOEJIdmNFQmZpTHh2UGpJLzZWbzZGdll3VitmRCt4OW1ieStwYm5TRTdmNnRVcHVYaHFjSXZhelBiZXpjV1NiNkEwNSt5WDEyd0VidXlrTlh3VWYrUUh3T214bG82UEEzZWV0bnZFN21PSGFiaVBaZkU4SW1DTjlyZnQyWXE4THVuMUhmY0dqWWRYMWhGcmJmNmJlMnJZdUtlU3ViTFJhQmVFMndGWDA0aE1LWGJQQ3VSNDZ6WWJZTk9Td1FrSzAvUEoxdjIyOVBtRTE3bSsvTjFzU09tdGJxMks0SlBFQ0o4WlBxYnhkOFJkRm1hRWZoWUVkSkpkVWdUajhYN21GUkdQRXZmQ1dQWFRvVSthVXhoeWcrQy8za2NLM0I1Mms5UjVtR0FTMkNjOXJiWnB2R2FwWmN4SjIzUzg2dVRjOVdWNnloYmtWL3pVS0RNS1crRkZqRVlqcko1NnB0OEFFRFZiWXNSSXU5YzRVY2pZY1dRVFZvSTdMZ2hSSWprWkFoMm9wWXBLRXo4TTBpZEtrSXZhY09OUEV2VWFDNmhhT2ViMngxeUlVYUtZSGJLc1lyaVpjOW1VMWNWWnhlM3hpaC9XaGk1ZkxPQXcrSTF6OEUrNU5rc2FuWmhoWUh1TDh2LzN2ci8vUGFaSkY5c2VQRDUxeUlmTVVIYUhIRkR4MC92VjczdXVmUndHWjZuRnl2VjZINjc4S0RDTWRZUlN1MzdmaldIZnNCZ0FWWFZTVFltL3JXMjdLemNGWmZ2RCtIQWJ2amJicWgwRDJUYnNHdFkwZnZXZFkrZi9wT3dhbi9ZSDc5WjFRUGJ0YlVEWC9rYWRySXQ5L0VxNjRuM3kwMnFCNm8wMTZlNEJldVVkdmZaYjJBUG9KQjJrZm9oKzFPei82L0dCTDdpMzM0M041UGZnRE53QXYrNDJRL3QwclBvQmxhRGJueWhrS2N5alZ4N1VkaGJHWGhPdU0wQ2pUTllDcTNiRXdDVko3TE1JRXlKTGs1UHREbWoxUnBienNYcndyKzJ6Tzh3Y28xTFF3MU1vYlhJcjY4dVVkZGZadkNodExWR0kvSlpRVDJqR1Z1T3N3ZFZ6cXp6U0U3Wk53RW9jQkJXeDlZOGRVSFBxbEd4ZGhSRGVoc1VhbGdSMmJlbVJiSjlUVzlVeVhVb2UzVTJwdEkwUCtsUHIzMmRldjVMeVcvZWdGTnZWQVZLV1BIenJVTzZJVmFyZldBOGVtZmxuWjJRbjFDNEtFdXZ4SU9YWkNuUllHNTk0Zy80R2pvL0FFeXpNVHFqNng5MGk1ZW95dEVlcVgweWovc2JJejZ1dlhMMTh3ME1YZmwxVDFCRS8rOWVzSmZHWUhWbU5jK09UZDE2L1Uzc042czEveUNTOC9VdEhhQ3hMcXRESjRUd3U3OExTMDgwNmJCaFQxMERsNzZOUUdwWkpRMVgzUU9oTFJFRk1YQVJIWkhyOGtXcE5tOUlFK1pCT2laODJ1UHRDMTFvYm8yN0N6VVcvdmtRckNKcDVxemFpdlgzLzd2WFZUTVBVYzcxcWR0b0l2VlVzdVNPd1V2cWkxcmJreURuUkFieHU5U0w4YzJydjhXTzRSTVNMZGgwNHg0RU9uUnZDWWloNDZKVDE5UFVKM2hFL2lFRWFKSnEvQlpyM2J6OFhrbnRYOWhiSThoM3JveEpGdFBuU29oL0xUT2VpUDhtbTkzd3c1RUpFMVRwMFNuT09oay85Qy9BU3Y2V2Z2SkhKUGhOYncyeWY2OVJoR2lIYW81K20vWGs1WWZ6a0hveDJIZi9zWHY4Ry9tT1B0Yi9maS95bjNJcjRwbUNmaDJyN0Z1bTZiOHQxeXpZNnVxa2kxZTE2TjlDMjZ0MjVsUit3YVlwbTQ2WDkza2ExR1RERS9udU03c1hsZEcrenRFVnBmN0hmaDlPMldTcUQxYjJQcmIyUHJiMlByYjJQcmIyUHJiMlByYjJQcjFjWldYdEh4eDVwYWIyTm14Yy9aV1dSczhZR1dMek4yanBrdnI3VTREcGd1cngzbTlXYkxTNDJXRjVrc1J3eVc1OHlWWjR5VlY1Z3E5WlMvUytyaFNNNGZPY24rOXlkUkRPSTZESEZFV0p3VjRZYVdsNVNCaCtpSG1ScEc1b2JBUm45NUZzUkJrcFZCZ0poN2s1OFl2YVJ3a0J1QlgrQVZ3ZE5yK3dSYXo3OGZ0ckpLRU4veVpvYklPUHlobHpQRS9yekovY3hiclB2Wml6QnNyL3lnd0psNWMvQWZ2QU43d0x6UlRyd2xIQWQyeEFtVHBnV0U5UEZTVTc3OGVGeURydnFjL1p1YXI3eUk4b0tORHJ3OEwvQ1MwZ1BLaHFpZ1hIdHQ1Nmw0Y1JKR2xMMngxMWt1WkVoTENNMmZ5eDQ0ZmMxYXdZdGJlVkZrVzYwdjk3V3hwS0dMdzFZVTlRdlN1Q0IwN1RvWWJwWHJoTCt1YmNkK3V0VVQwNlVlT3YvdmIvcTdIZjF1OFB1dnY3M0xmLzI3ZVBTdi8vMEZhZ2x3cUg4MXhxS29YLzZBRThaMlVvR0FsL0hRU1Z3YklZenlZalNqVGwzTjVoU0FISmY2RllSYmUyM3FzVTBCTzRFd25VQ2R6a3R3WXAyYlJhNGR4Q2NvY3pKTTRuOFJoaENlMlFheERVRnhFdXBYWUFmRjhpNTYzN3BDRUFZT3lnTFJBemhLWmU4ZW5OcitNeCtvcEt6VGhnVDgxcldnakpYd0VhZWtvQ0h6akdjaXJQakFvbHc5M2x2VnZ0VDYxb1VWSTFGZWdGZlV2bzRqb3hlVWkwZi9GWnIzNlA5T0srVzFidFJEVmJWbVJMYTBhQ3lCTUdlYUpoSng0bHc5cmpicVpjY3VPSVRBNGt5NWVueGpaeld0dnhEcTk1NXZ4NG51UncrZG82ZW90aXdDUDhTUTZBakZMWGlvdHJ5dTRQd0xxYTZ2UUZNeno3dmkzMFN1TjN4WTA5VXJQMWQxTlpKVDA3c2k5UTgxUXoyd1B3TTVuRXFhYStYQUtOY2JHUmRVdUExaWRDcUlKR3M5b2J3RUtrSEEyOWd4cGVmczk1OHhCZlM0bnZNZFVQWlRCRHpUUzNMZHFzaTVKcktwODBSdDNRcWp4TWJaM0UxT25udXFDbTZyUnhIRTNhOHJPNHRMQXYvWEM3Z0NNcTFlTDBwYlZab0RHMUU1dFJyV2VKc2xYcTI0b2ZIdk85WWc3eXRiMS9WVzZxSHphUjI1ZWxCelh1Mm5oR0JQVlp0cFdJeFhKb25rNHgxd2U1Um1YOE5JcWhFWUFWbitubHhjM1NacDdWaHYwOERrUVVSLzF4WWYwSlVPYjNVeDk3dlY1dTk5ZnRrKysvYmFzYWxmYzRkS29xOGRPNWtSVWpiWEt3N1N3WCtLcVpzRVVXMEIxRnZKdjh1RXBpK0VkNEFwNzJWTHZpZDdpUnVtQ2NvTTlRSkg4bUlQWi9LY0hDaVFFa0Qxc3lnZEVWT1BYcUFEYjJldjZ6NTUzT3VTK3JJMzdpWGxlcFpsQjgvS3pyTi9VOE9Lc3VZMnNFMDQvelpmc0k0cmFsQ1B1Z2N3dTBZRlZ3TFRSaXk3NE5CRSs4cno1OWdKMUJhcDh1cStxVVVqWHpSa3V6VjJTLzJIV29aZVFDSGplcytOMTJEYUo5UXZkYmYwNWNkcUlMSVAxcWVnUksrTDVWLzIxT3BmNGdJSmhTYngwRUZJbUJheUdwUFlJUWxkME5rZU9SRkx4OG5KY0syVlpFRWVnZVBjNWpuM1c4VnZDaGVja08vV0MwVTh3WGl3eXhreERiVFloNDRkaDRnL25OcHgySEExMTg1enNVclJmcnhzM3ByVnA4SWpWL1M4NSt3anpkamNoVU1HRk9Dd2hZT0NrWWgxSjI0OTJrZklpYkd0YytQMllhLy9hQjM2amR2NkVPVWRqandiV0dVeUk2R0ZuVkJ0eFlsT0NNUDUxRXRzUHo3WlA1bDRzU1dKZmlVWFRETDZ4cDd0UTBYY0FudzNSSG9VeFdjVldGZmwwRzhDVXMwT3FlVUUxV3lKMW0wdGhFbWRTYlRkRFRSWjVHdisvdG1POWVwVWY3K0RuVHl0N1g3V0ZoZDh6UU5mYzVnM1NLZEJOalZuTndIK3c5SENiblhmTUViRlErZCt6NlZMN1ZIYkFWZmthNVo4Nk95V0ltU2Z4cjgrQkoyVHpxWW9XdGNsNnRMaHNvSUl3czdYL3k4QUFQLy9qYVpMaDZiTEFBQT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:35:10Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798310123"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: 29af6bf254acd49fe814a8668d90906a
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "877"
  uid: 9082e047-fb22-434d-88f0-e27666984f13
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OWE1T2l5TFkzL2xVbTZuWHYyVnpLbW5ZaXpndXhCS0dVYXJIazlqOVBQTUhGQmpSQmRvRVhQTEcvK3o4eWswdUNvRmhkUFRQbjJmTmlZcm9VSWNsY3VXNzVXNy8xUHcrUkZhNGZmbjg0Vyt1SEx3OUI5SDMzOFB2L1BId1AzcFAwLzdyckdPeXl0ZnZ3K3dORE1VLy9vSmwvTUU5djlOZmZXZlozbXYzMU4rYTM0U1A3ZGNpYUQxOGVnSFhuRDl3MVdLZm9VdlJINHJ3SGNScnNvb2ZmSDhRb1NTMEFmbkYyWVF3dmV2anlrS1JXdWs4ZWZuOG9IL0hsSWRxbGEvaVJzdHVuNjEvK2FjWEJQK1BkZTJxQkw3L2svL2luRmNlL1dKRmIvcDJzMHpTSXZPU2ZsdXZ1b3VTWGRQY0wvT2FYcjlRdnUrKy9wUDc2bCtYNi9SQTQ2MS9PMXZvZlZoeDgrV1gzL2t1eVRuOEpJdTk5blNTL3JpUExCbXYzdjlMMy9mclgvNDZXZ1JmOUVrVG9JWTYvZHJib0pnRitBUXUreisvL0hmMEM3L1lMMkhsQjlNcy8vckYvQjcvNGFSci8vczkvMHN4dnYxSy9Vci9Tdno4K1BqR0Q0a3Awby8rT0h2Nzk1Y0h4cmZjVXJraTRUaTNYU2kzNDc5cVNIZGJ2Q1o0MmVDZnFZakxmL0RXKzZTNUszM2NBck44VE5OclJOL0dYWlAxK1dMOC9mSG13NGtBdDczTmcwQ2R4OVltN1BxekJ3NWVIN2Q1ZVY1Lys5NTZpMlBWLzBiOHl3MStwZjFCd3VHRG5iQjkrai9ZQWZIbEkxMkVNTExSRS8xODU1dkxEZjhxdmI1UGxyK2twaFNOR0wvYXdacE5VRkVBb2pnZWFvWjFvVTUvdkRaMkxaNkc2TnpRcE1iV0ZOOVBwNFRoS2Y1c3R1ZGdNdUwzTkxyd1pNSDE3cWdJbkc4UjI2R2FtTHA4dmZnT2tnNnNyUUJ3UGZVZllIaHhobUxrQ244ekdvK3JmREg5MHhweHZod3R2eG5JSEoxSjhlenc4bTdwQ1dkb2djcktoYndyS3dZN21uaXQ4OWREdnhxUEgrWmc3bUFGSFdjTEtXekZxNW9aZ1l5NjVKME5icFdqOFkrN2dCTnpaMUJjZXVrK29ucDFzQU95UUQyeEIzWDdUbGN6VlZudjRYcUtnN3MzeEtQMnVVeThyQmtSMndNVjJnTWRrTUQ0d21NUnpCUitJQXRnN3JPTGJ3c2wzQlhDd043c1hjWXllNmRuQ01MSzBSMisycEdrblBIcHJOb0hQM2RoVGRXc3VSOEU2NU1Fc1VqTjdMSHF6Z0J0K1grdzhjUnI3NXBMYldJSzZzWTd4Yit1TThreHRzQlduOUhEcy9kZC9QZno3UzhzaS9sKzRSWGZST2twL1RXTlFXOG5EaXhkem9pQWZiSjA3MktHNmQ4ZnVXZVJsNEVSbWJEQXFaekR5d2RVRzFHek1UVXlkUzJ3V3BDYisrM214NURhbUxsR1dCcS9sS1ZPZkorSlV5VnhkcHNRcGQ3QUZzRmt2OGF5c2hPSDJUUnZ1TFYwNU9NSGp5MEtYSWxlamdSMHA1OWVBeTJ4bUNPKzVzUm42YURNRFlFY0w3MFVBbEpOeDc2YSs5ZUJNb1JtZEZsSzBUVVJoNE51YWVuWUVmbU11ajU3QkRQZXV3TWQycUdhek1lYzdvWHVlamJtanpVcVVrejIrdkFURDRmZEZQbXVDR2xyYUFJaGpDYTdHM21DR3FTTU05L0RkeEFDdkxKTDBNVnk5by9lNm9ieFpKQjFzZHJGWFF6NXhOZldNWmgxSitXaHJzKzVlZk40TlJjRUY3bmkwTmJSVElvNEh0ZmNoN3JrM05CcWc2NmRjWnNGbjRuR2tZakNxajRWNEJwUlMvQXoxMUx5M0dQSkhheW1TenpnNzJpbDJoUlVhdXdHbFpLekFYZVc5Q0lORE1jWlp4QjBjVnNIU3JoMzNyaTRsTDB1dW5DZXBXRTgwVmdVNDRjQjNvcTMzTWxVT21zYW5kbmtmZk4zTGNoU0l3V2huaDBOS0hQdkExamxxdmF4Zk00c2syaGJVODh0eVM0NzM2SVREd05UbmFMeXVvR1oyeUdmcjVTaXdwZ3JsakVWUGpLQ2NTTURKUkU4UzRQdmlkWUx6b29acTVqQm9oM251WnZKaU1XQnZQdStxbmI3aU53WXpwTzFvOFdKckttVm9pdThLazZkeE1QTHNrRS9OdHgzYWdSS1NxUlVhbHpqbTBEbzVMT2Niek9wSm5LYS9pZU1CK1JtNmJyYWswakdjZjlVRVRpVEhOdlA0SkFyODBabk9EK1JZRkVFOTJzSndZR3ZxM2gzRnFha3J2aW53bFBHMks1LzFHbkMvcmJQUkZvMXBtZTk2VXM3emNjNUNVdmFMNjA2K0VhcUpjNGIzRzNsb0RPUEJ1NnRKY04yQUs2am5XUWdPTXdhOVkvNCt1U3dpT1pPUHBqWkhjK0tFY0t4Z1krano0cnFEeXp6dWljK0xPVUp5WW1tR0owM2xreTBBcWh6UFZLYWNrS2RNelIyOGVqc1Bqc21kZ2lOOGgxV29icHhROWFGOGlobjN0bHBoV1lWeVlyUHVXUlNHZTN1NjlhQjhpMU0zczNRRk9QQWVVMlJWQU5RcCtmUFBwbllDQnFzY25FM3gzclR2Q3ZMdVRlQURVenVkaTJlTFVDZE1SM3VMVlFOVGwvWW12Q2UwUnRtd2UrNm5DcFRoeE5BVlVOeW5LVC80bVkyNS8rano4Ty9LT2JWWkpPdUpQUjRjblJBd2NCd0xhdUpKd3BDMWc4SEcwS0YrR2tiaVdLR2NTRDI3NDlwOWZEc2NIRnlCcHl4dHVHK01EVDNEWlFCbFZib2dzM1RUZHdVVjZuYmlQdkQ5NUoycHllOE9xNll6UnZieDJMbXpKVXd5K2MwOHV4b0ZyZFJYY2NyVE5xdGdlU3JtWmp6eXNOY0FyV2Jqdm5nOVdVdFhkb1dNUVZ0aWFLZURtVjBmQS9RR2JNYkI4am1WZDhhYlNNdVJUTnZMMFY2Y0hqMUhWdzlRcHJDYzFOKzd0SnJOTVU3ZDJCVzhTdTgxcnNIV1BZWHZlM0NuRXUyd2k4OTUvb1ZjdzgrcS9aai9mV0dYM3pwMUZ6bnZZRzh3SjlxRWV5MkNIc1RnYURQS1crVXhpWVZ0ODc2UHViMmxEYmJJOWp3YnRYdVI5clV1UzZNVTY2aFNSMjVzWmtBWkd0aWJ1dGg0ZjdpT0lEVTBONWQvTHJaRE9YRTFwYlRGbGtiN0pyTUt4UEVBK1FYTk5SQnoyMTd0NjRaTUMwUFQwR2hvZjlGMWNDM3NFT3hOQWZvM285TThhTWhWYzg4aDI0VnQ1Y1hZeHlOdnRoeWxNMDMyb1N6TU5DVjJOdFRCRGZrTXlpVDZqSTE5cytQK2JYSkhyRC8wbHBHL2xOdTMzSTZXdGp4dS9lMllnbDdrMlpxcWxJbjBBcjAxdFpPL2ZxTm81L2pENDRDNkIva2FoZzU5TXQ5M3NvYVBNdllUQys2VnNRVG5MQkRIMHNFUjFNeEF2cDRZdnl6YjVudVVpbU1xeGZmaHFXODZzakhRMTlvWG4xMFpYMzJmakp0NkJrWW4rRjVPcUVad2JFNEUza3hOenFCMzM3bW11Z1JNQnB6ZHFUU1lhZkxCRHMzWVBGTUhVMWMyYUUyWHc4elUzTmhobFd5OS9MbzNoZUhHWXRRTTdnc3pCSkVWeVFmYisraDhqN2E1UHJreXZ0eC8wblBmK3EwMnRsei9ENDgyYzRvTmRydGZRLzlzOUtIeFpJWTJpR0NrWVRQUXhwUnlBTlpUSlROV2ZHYXk4OElHMVQ1ckh6dmE1eWRYRzFJbTBvMTNyaXZjdDV0ZDIzMExPN3A0bzVUdmIxdGVWbFI1c1ZqSi9PVWVHWGt1OXRzRkp4eW1sN29ELzJlR0FOaUNzalExNDZudEhuZzhabXhxcCswSzJ0WG5IZWtQN0pFdDErV2pvY25nMmxyZnRMZE52Y3JMYjIvODhGbFJwWlZPS2RLcWJmeDViUFFhakVpNTJCZ2YwMFhZSmdzOGpIUng3REgyTDNRMThsODF5WGNZbGJjam85VFo3WHNlUDdldWl6OGdEMDFiWFpORGRlOWUwZStWYlhoczJMcEpkdmM0cGlqNzBHbUhuSkRmbTh6S2s5QjFpd1Q2MnE1R0I5QW00bmdTLzc1THA5ZmlFbnlQMXJrUVVkeGMyRnRwQWVQZDByZU0xTlFJMVErOEd5R3JjTzB2YmZEWkZmak1uYXJIMVZRNkdPSHFTUnpQUFdQSmJhRlBhb1Q4MlZ4eXFhVzUwQTdBbU1nekdINHZUaFhmWWxhZWpMNGIwREFtdVJpWDRGUHVsSnVhK3FKMUR6cjV2cHRCWDB3N1VkWjAxellueDN3ZWR1NVVPVjYrT3dlY0VCeE1YZ1pJZjAvblQrS3orSEtwRC9qWW5xcVpxU283R0NOYndqQ0JzZHo4eld2Yzg5cWU0aEpMTjRFTlkyd2F4N0F0TW9QR3FUQXExYXFicHB6dkN0NlRPQjd1VEkxUFhNSHZtSnRoNWo2WE1wUEh5NjM3Z2JJMEd0aXNTcTBZRmNyUDFqbnZQTG54YkJpam1RS1VLL2xjclBPSDE0dVZnS0VwZzNYNyswSDVMbUxOTWhmUUp1K3VBRkpURzlKdWJlMk1odnhLd0dHR3RCUEtBTDRYMWhkVnpzSm0zZjBzSXE3SnVLK2lNSWp0VUVINWxQbWIyTGtubWpxUTlJdmhYTHE2Rkx0VDZBZGQ2SmhqaTJ3d05uT2liVTJWYlZiZHU5UDUwelc3NGJCOEFtUGhXenFqOG51MmJYc2pSYy9pUzVsaURGMkVQa1Z3M1hjOXdUMWRablN4ajNyRGJnbllKMjZUQzFzYjBuYWtMQXhkMlVHYjljTStOUEgrcmtBZmV6Mno3YnFQMk9scFd2Z2lHMk41dkhoT3pSNHZqM2hmVFZDTzR3bmxURFgxRC9SMXVkOWE1Q1F0L05qWnBYd0FWNWdmVUVhYUpYemtNWmVaR3I5OVl3YkpHczc1VktMTnpuRzJ4UDZOdU9zaXA5R3h4bXVta3EwOEI1Q0lBbzNpNFZWcEcxVEt5SVp3Zng2cWZNS256M3RMenFWVkp2THJyc3BGZWMyUGpORU5oNG1yMGFBdDE5T2FvN3RIZDBDYkdja3cvZ0YycEdpNTNucTJvZTU3dTdUQkJuUHlMWTEremVlZ09ta2g0cXlXSEZIaU1LdGJjZmdOL2NMaHZQTUt4dWFYNDNJWThHU3VUckd0QWVvMUdKMFVadHNyUDBURUc1U3RqNW94U3VwTWxZRWlnQXo2WGkwNXJwNzZwRm9IZzVrMG5wSEhwQlR0TzgrWDc5V1J4MDdyOTdtUi84SnlmVDBQVnh0amZrMGp6MURva2plTlA3YjRPdTM1enlWZDd2MDdjb2ZYWW1jaUw0Vmo1NGFjUUw4bnREUlhOdlJSaTEvVG5pY3Y0dkFQNURmNzZtbGkzQzA1aWNaY093ektwYmY0amR3WjMxOTVyZWE3T3c2dnYwTk02T1hML0hQbnVjZlVPSTNETkxiRHhaTTRJZVMxNzNrSGxJSGVaeDR4aWpYUWV3dXlQd3ZsMHZjdGNxOWRZMjk3MXlJWFRzclNUM3BIck90SDdlOHB0Wnd4RWZlczUzY2E3NHRQaWhzbncxRkQvNFQwd1E0QlpiTlNiSWZPM3RRR3ZoR2VRQzY3Nld4NWVhWm1GMmUzTUhiUEJodWJsWUROemxHdWJzWVM4OEZ6QjNOUzNGLzg5TE0yR0VzWm1nVHNhWDR1TlZVT3kwZysyQjN2WnVkblFCZm5XNHlhbUpvTXg1anZleTQxZEdWalRTN1BjUXlkTzg3Q2xJWnh0QjJxbEtuUDk1YjI5WERsWFk0Mm84aW1ybVNXSnA4VmJiQjFoR0ZzRTdtQzJiS01UOVBpdXVvc3lUL1k0VEFyejYrdy93QmdmRzB4S25DbTh4eGR3RzlOWWJpWDJMbFh5enRGZGQrZ29adTZVQUwrR3NUcjkrUUNJNUNLZ2dKTXVPNEZLaUhFK2Z2R09YbHNhM3hrTGtkUDM1WmNadW84YlVFN1B4NEZlVDdmcy9RNTlDMU9yZ1l5VTFzRUpJS2t1SVpBanBRNURTY2JCYStCNkwwSWtnOTlBeWsvUDNoWmNsL0pNK25pYzNIc3cvMitkd1hERXdQMS9CcW9aekVZYmN0bmJPV2RvVXZVYk1zZkhiN2MxN0U0cGkvM2p0ZU9GM0IxS1JIaFh0T2hERXJBMGRYWUNkV3RPSllRbXVQYXU2TGZUby9RWDQ1dFZhYk4wSXpYNDFFd3kyRE1TVU1kWGE1ZFBoZGJVek5qT3l6UGIyS0hsV2xURndNNFJyVC9xMmQ1WWdqT0Rxc0NKK0JpSnlQWFFxeWhjUEo3OUgwbWtkY3Bmak1xc1JCdE9BTDRqbkRlREYxTlhQaCtyT2s3d1RDeE5QRXlsZ2lWb0p6UFNsWmYydVVQNmhNK01IUVpLTnFBcWNsaEE1bmtDTU96S3lDMDBRbmFBVU9Yenk0enpGRGVoNVdBbStzWXZQWTdJdC9LVFZjVC9tMUZ1OTlXMndYYzB3eTY1OHJNYklZcWRFWmhYMmVtRGxET3VLR1RPdWZIRWZpenc3b0hKMVJxUGtDYlhhckw0dGQvaVh3dU00SjZGZ1h6NENEOHpBazRXWTVBUXZsVnNEZWhYbUJWeW1IQTFseGk1Sk1UUXIwSDE5QTkxL0V6ajk1U2UvVGcvTm9SakRtb1JKd3FPMVBmZXJiR1V3Ymo1ZmdicUgvQlhoUm8zdzVCYUVJL0pudjBybUZybkhDWW1LV2NsL0tHOGdqUUQxbVZZeHE4a3ZvZXlaMDJnTG92UmJLeEhDQ1o2N3ErTHNkMW1XNlhJMmdqbE5nTzNUZFhNME5MOThyOWRJbkVrZzYyb0ZiWDRkd08zQ08rcTUwb2NTeW14TnlWOTdsWXU4bkVXL0htTTV4YlExOTREb3Z3S1l5cHp6MURlL1JjYlJEYmtVd2hXeFp3bkJPNk5NS0xRSHVIWmZNQzkrUVdNaGFNL2pWalMvM1ozTDlITjV3SHVZN3pIUUZvcGk2ZExXMjRmdzA0WnI2STN5MXRzSDBOdUFYNlhKY3BPUGRxSGs4dVVDeEhYYlhuMkQrNzI1NjNZeFFFSDlnQ3RYY1k3d0Qzak0ycW1jR3NVa2VBK2tNZXZBYmN1Nm1wUjlLbUc1cThNWFg1L0tZTnQ2WStmeEw1Rk1sTE9UOGh2ekVZOWV4UTlNRVVWbzMxazVhbXhtOVZWb3BkUWYxbWh6SkFNcWRXR0pmY1B5VHVKeWRRbjd6VjhDTFFwNUI4azBGeDhkbWhpQmlpd0VaQTJTR3dNMlFzVnIycld2b0tXTGVyNTFwdXNIeE9PYmRNcWZOZ2ZMdThvaitnREZZSXlOQm1SYnkzSi94aXVYejBHdGc4dEdheitucnV4Zkh1MEwydm9MOWNZQlZXZldUdXpkUWx4b0srUzBnRFYrQUp2NzZHSzZpd1NvWHM1VDVQN21QWHp0OTYrSHkzOERsbHpnTDlYaGhteEJvUU9RaWZjcWRWUHFESXdiOCtWNSs1QXArWmpFcXQ4dThRcG0zVXo5ZHdoT0YyeGFpVWkzVjZNWjhGTXJXY3V6Y0I3QzBXNmdsbzQyV1FuOGVVMytmajlSQU9UbGg0Tmd2MXU4UmFPdnh1eUppNmxGbWFBc1JKcWk2MjZ2SnRxNjRVVmY2K290U2x1Z1hQaWpwY3ZOSFNhaHhCMjZsbWxxNE1GaWozclQ2NktCL0JaYTQyNEJ4cWNMQUJ3cFBrK2F2Vnl5VytvckxSTnNzQk81SjNsbWFXWi81bUpFK2RjRWc3enp0UDNxem8rVm4weEl3NzJCcWdSR0c0RnlmRG82a04zaXdCaENpT2FzV0Z5UWkzc0pwS0J6TUVpVm5rcUtiS3dCR2dqWmRvTzRKK3F6b3A5RUN1Ty9ONHZlbWZxZ3RYT3lXclBON0c1eW94OW50VmpyYUZVMjdMY3orL2RwWmV4ZHRFSHFrMUhyL3FBMFMxZTI3eGVUVTZXOFQ3SC92ZlIwdVQzNG54ZTJMb1EvK0Rzd1hnT3d6eWh3TTdIRzVOVlFhMm9HNWNZWmpCejF4aG1KaTZoTkhLMFR4b3hvOVk5NjBLbStwSitWazR2QTYvRDNuR1dveXBjYmJTSGFOMnhTd2Rla1krMkpIaXc3M2lnRW9tQzMvUUtjOWl3RE9NSlV6ZHh6a1NnVTlzWWNpdXBsTHNRcm5RWEtEbzhzYlFTcFMyWjRaODRqQklicXNjdHdwbFdoRXM3UVFjRnB4ZFFVMkwyQXpaSDRZL0dwb1Uyd0tnTEszUzMrWlVPa0E1MWloKy9zYjNqc2QyOGZyZFNuZnYvM2pmZzNYU0F0ME91SldGSUpQSzFtWWVQYmlObkpDSDZpMXlNdTVvNmxKcTZUSlN0OUJGTTRYaHhzbUdqYzhIcVRubXdEcDM2NXdNdW9scWVzT1Z3QUI3Z0dHOFlubmNUc0ZRT1ZaWTZlRHFIRFFkTnVFUzdTMXQ2T1pxRjdyakIxZVhOcm1aZmpLUWl5UFJ0b1pEV29jdUlIQW1jRUlKM1F1cXp4azZTcFhoLzFrVXJvK1A2SGpSWUh3MzMxclF6R0RWTVczY2V6bUk3ZksrOWVOQmphMWNUVHlmZy9PTWxTbERWK2kyc2Z5MFp6Sndudm5FMG1NWWxoYnpCVlZ6Z0grakhrMkJwMHprbGtBVHhCK3RsWnZackhwczNuTVdnb08rS0YySXlxMm9yUXVkRjB2QU5URmpVM2ZQeFcvY1VNMk1DTDNQeFp5YmdwcEFjNmwvOXJwUEplQ0dBTGpzSEtvcjM1MnFiZU01b25Id256WUh0OSs1NjFtWkdIVGQzeWxjTEsyQW5pdm5XUlV5bm1kVitobTZHS2hVZ1hTOWk2T2MvQmdGL3pZMzVmZnNEeGptR3JvQ1hiaGozL1V6ZE83b2RNa3Rvd0JIT0IzV3VZdllNbmVScVM4U1VUakZEcnRJeEttTDROandmWFBJZDRMaERPaXpyYW1kZ0N1b1hYc3BJT2EvWlN6eHdXamJKNHdMMEhHYkFOQ1Jtc3VnRURZUkJSbXFjd3FHVFhnUHc4OFVhQUs3OXhRekFPNFVodW9wU2lsYVovOThUYTdzVUtWY1pwaFpMSWJwUVZQd3NUbks5L3J5OW5xSmdkUzF4NDQyby93VStTWmQ3UzU1eEtGMHU4dVgyNm85REhYZnlIdEJ0MnBackpsUGh2UmRNZ0xjRUlYSU45ZkcxTTB1bWMzblhYV2Jya2lIRFV5Z1cyRHFFby9kSjlETEhsNVpwL3dkMm1RNWw5bE8rWlFQTml0dExXMkEzWmRnOFA0SzU2SmI3K0wwaWY2blBLdjZmb1hUR0lVdW5tbklOL0doSzlxNVg2YVYvZXZuUmxseDhJOEVsNHNtdjJaV0NGb3FHVEhHc2NyVm9WcXFxdkt2bGs4c2xMbytiNXliNVBWU3d1Q2MxMG9WV0tNcithckxjeFlubEh3akcvaXVydXhzVm9yWEljNkx6TUxrTVk5TnliaDVhVE9uS3pFekZGVGFkNFJ0U295N0l6ZWo3UE40Sm5PaGY0dnpNQzNHdGF4Qk9NK2lmb2FXeU1INlRpanZMTjFzVlJoSVdXTkZ0QkVuRTg4UlRyNGRRSUhKY1pMQ0JONGI0eHkxaFlmT3hIU1VCd0ZGUGczaDg2WW83dDJidXVPVjcxM21PMWY3WEluODF0eWNqVnp4eG82NENMMFh4dXZVM3NsZ1RyVERLc2hKbXpVTkQxL0dlUmZQTUpoVGJERHB6bVpWS0E4d1BuVm5sNXRtZ3d3SDR4OWNYUVlmZlpZVHFsc0x5bXorZjV2bHp1NVVBcVoyOG8wSWJ0cEIyN016VTFOaUIyTmx0cFlPblJVdXNUUTVqd212anFHcG1DdUhKUnYwZElxclBIbjEzbk5vdU9FWTNpMWhTRHVNbXVkSUJ4dGNjeW9CVXdCblN4dWNYWUhmSTlrY2M2bXBBV2prZ0tGTEc2dW94RVZZdjZObm9ucFYxMS9yNk40NzZPaGIrZzFIQXU0VHBDOVEvU1NSMnlmMkJNcDlJWnpqTnpzOERSQmU0THJqMHpCd1ZEcTd6SlZsUnNodlppRlB1NEovY0VMd2xHTnFTNE5YUDRORnVlb3gxQkdXTm9nK1d6OUFuYk1LMVRDUHBVdjkwR2VjY0g3TDJzeHdtSmlMMitOeFdEV3dRblZUNU41bVMrNGliN2pRNUEzQ3JPWDFEbVZlR2hrVy9taDFuR3ZmcVcrZjdha0s0LzRNajczenZML0NPbW15N3doOFlLSDZIUUFjRnNsUXN4NEx6eW1yaG1ZSUhzVUNFNS9YeWVJOHdxVXpRZHFpbmdIWHh0QTUzd2podmxEaWRnY0FPcVJLZVQ3VHFOd245ek9VMFdXWkcxbGlweTBQakdzeUxZN25ubzJ2UVpYdlpKNWt2ZVEyQ0Q4RzliV21icDBzRDFKR1AyRzlWc1Y1ajlOOWpsSElDOElpMWVhcXRWYXRQR3VqcS9PdEhJUHhhZnRrVWVoQkFQZjE2aWZJbVV3YllRd01WaWxsN1ZyOWRCMGJWZTVaNHZNR25nWDZSQzA1dm02SHJmenJFencyVjFCVEIvRXZxRFcrQ2JJYTM4bFExcFN5YWVEYjJ0R2JBUW1HaEw3RHJQWnZ6Uk9GQ3pTUUZCamFmRy9vS21VSnc4elM0NFpyL0xWV0JkNWJjK2hWNVRHcTRyczZzOWMxUlcwT2VucHR4RzhJYTN2RFF2SmRpS2tQek5GOXU1VXlOZnBvQzRpRjRpOWh3Y2c1LzZ3ZDFqdms2ZG8zVnpoYi91cjdvZVBFYjJ0SHVFckVpZFFFV3JuUFRzbis3TlROajZkS3U2eDR4OWh1cGJ1dXB6VHh5VmRMOUZha0dUdFRpc3p3NEtEOTNMRFluV25HRXpEMDl0VFN6MzlXOVQyVzkySU5zQ3oyU1UvOHFlbVQ1V2dqVHBWRHdaaFFSTWNZTlZoZEp3cmdMRUtaQ2dkSXo3YWw4THJtdUVpbDNaNWJsVUY3aXFZOE1lTW9HN0ZHREZsb3cwa0VZM0UvYk51NXpOVGtneE11UEtoSGJJYUc4N1VwNXhmcCtKYnNBWkh1L2tDcXRKYU9MK2R3Q3FPNWhXZWpFL3hWaWJZUmhXRW9RcDBZbm1KVEYrRmVZU3dkNnNEQnVkVkc4dTBJTmF5SFR3ZWlldnErUFNrTXQwNDJUR3pHUlo2MksvZ0k5ZWRxSjVEUEpVSisyYUg2Nk1KL3cyZ1o2c2R3NVpuaE1NczVwZkF4VU1EQiszU08vME5qdTU3cGFka2ovTkdaeWwxcnRDVlpxUElzUmM1SUk0UDI5Q21LYUQ3NWVDRy9aOE9qL1ZOOG44Vk4zL0JnQzJwWjBWN3RoMUdmc1VGYlhNODJ0bzRoUHJ1YTlDOVRrNmtxYzFoa0l5NVpTL0w1YkxIeEtQdlJIbW5wWEZ5aGxrVHZSVkJpZzExNElrYWRCUVdERnFwV1J1Z0d3azhKa0o4UTE5RU1GOUh0MFdabHltUWw0TEI4Z3JuWDZwVVFKb3RZeWZidVpleFJac21jYk92TlNmUlZ5TWYyZUJTZ2ZSNUp3QkZPc2NId1VNOEZObXNDOFhsU29YZjF1ZGZJUXRKT2VBemFvaWNrYTFGcmxKY2ovZnl0cFNGV0RveWFDbkxVQlBhWENTWUxNWi9EQWxFb1l0a1pTd1dpTExqUVYxR0pQb3RyWTV2S0FPazNWTFdpUHI3bHlGRVJER3c5R0xvdndkZURSZzlHK25MM05BdmkwWGMrK2FjRTZBcVYrMHdGVjlDN0NGbGRvVU5NMzlLT250aUdQQlpvVk1HQmpwMkVBaVh5NkJsTGpuaFc0am1NaXBqcWJpQnpNYXFNWkZlN3FGTHo0WHlDOVFRelQ0bGphVjJOZmI1enRHUDg3Ync3ekRMeGhyeHQ3M28vUytDWkF0a0xkYm1OcWdyeWU4TG4wZXFib2txajVXVDRwajd2YVBsNW5zMm9BZmUyV2wyVktjdzJKMFY1SEZDd3U2RHNUeDZMQk9KWVRHY2FxWGVvN1F2UGZWUDQ0ZXRpUmZNcm11TVcxQ29XVWJ5VEkvTEhvMkMycEF2aytWQU1ScnNMcEcySlhoZTlXYkJGZnY5THlaSW5wak9kbzQzd0ZCc1pEZU96eU5JZTIrOVRjaWUyM0VPckVPVGZrQzY1MkVNMXRIdHhEekdnVXFpUG5SQnNuQXhCSjdKdmI3dkIvSGw3RkFsVVU4bjhJS1JndlR4NlVzN01nVTZHYXFkSklMSzNZSDhEWllWWUNCR1QwVFB5WjQ1bXdlWUhQNnRWTzFDcHBNK0hFdHF6L3J1cFNiNFJ5bm5WQkJ6TDFuc1I0Z1BjQzJKd0RDcUUxamEramNLcXZ4c2h4MlhWM2l3cWJmV0h4bDVWSE5JRjRuZFl2VStCMUVkNm9IdThPU3VJS3d6ZlVJVkY2SFNNTmZjbFYvRDUwSzd3U1oxdEVjbi9FTEhvWWI3UDRyT2RBKzhiTGRDWVhSMHhYb0NaVnQzbkc1YVp6am1VY3VZUXpPWlkyREdFSWczRVorLzQranp5eEpBR2NQd0dPdy9FNSszeDlXMVVvdTR1OXd6SjRFbllSc3pxaGREcVl1T2Fnakd5US9lVERGNEJ3ZXlFMXkwbzV5TElVYkZRbG5LbXplMGRWVWRXSEdCKzIzK3NJemZlQlZIYVArZFh4VEUxSHRscXJRa1dLcFN0UnFjRjZNZytWSTQyQS9idWRQNlh6bnNRTUFuazErQ012NXIxcmxCb1ErSWpGQ1ZQMjlQRnJaekoxdExsRGZSUm5HaDdHMXBCVkxsQmYveFd6RnBEWFhmRG1VcDR5aC92V3hQeUJYMG1IZm14d0duM3VZTGl0TzBpdTM2WnQ5cFdhT09mN1p2ZjlRNC82M1NnMm9jZWNUclhrY2ZycHpkc3k5bnU0MDg0SGpCQ2ZtT3g2aEVWYzJnZ3JZbzVDbFZkRUNZZzFkQTNaR2dlNE9Jd2Mxdy9uSExDNFg0WkRvTWJCN1NCb2NudkxpSWNhRWxyOXdTYU9Dd0hEQlNhY1dlRDhZRTVWWk95Y0tkNm4rSlplNGVSZDZhbTBQWmxvY3pJRlBqWW5tNkRTNUpMN3V6cU1qTHhPYmk5SUFBbTFrTHlEU2FsbmZHZ0drZEpZQ3NmN0ZDbW5VZ0NkaWdQVmxXeGoyQ3pVbUJwcUJEdlh6WWpyY3AwZnducWI1QmxDdWc1QnpNMDU1Wkd4Kzd6enB0WFJMRFV4ZS96Z25sSFVEZXZseVJJbU95S0w0ajNkdDVicURLbTNpQ01FbmphRllZNWVjcGwyS3NLdzNkVGV5d0xOTm9JcEM3Vk9vZElxdHdwS2xRNzQyM1pJTFJzSVNBaHlCeEtJdWhMWWowZWJ2VzlwU3VERnZLQW84MG9uQm1hc1IwQ0NyNnptT1doUmtuNnRvcWNyQ0F3d2dXK2hxNVFoZ1psWjRIbzF4R0JyekE0bU9qZzhvS0lxQ3BPblNnMEtpNm41WTBscUZ0WE84SDNsVXhtY0hCQ2RhdE1WZWkrUjRydUE0TlZVVnEzaThSdkJrMDRRbDhPby9VcUJYRHNMVVUrTzdoM2tTcGF0TituTERibnF5S0pybWRlSng1dS8rOW1ZVG1aNHVsSnFIT0ZwTFZKWWtMb2xZdjN4a1V0dVg1b0NkR0tBdkIyOGo3MGJsS0VqMVJxaEVFYm0rWGcvMXRUUElSY0ZRV1dlWEVNQmhlSXdiQVk4MEVhK3hYcDQzSzdONFVxRGRtSFBMSkpaTEthRENjNkRvMWZ1dGFyRDRGa2pTQ3lPR0s4SWdNNTRXUk9DTVJWN3VBU2h6dnRKSlJrUVNMWGc1VHhzWU00c0NRb0lVbkttQjdYZDVJak5ZaFp5QUxvV3lSYUYrUlVLMXFlNjVUTXI0RHlYWm1BNWF3b3duNjdJSGdhWHB1bmJzS3dDemUyU1NEY1NIdGRJNHd6dXNnWjIvVjZkL0hTaFg2WHh4M3pOVFVQOWxSTnpSVW12MnJiNzVla1dZWDl2U1NqS255aFBtdmpDdlN4aFNpTXNuWHU2bHBjSjZHNlNWSjJTZlRWSUJYb3V0OTFFckttelNSU05LaElqS2ZNbGN4MXlkQlBJNEM3VFN4WmtBZTIyUnFpUURWZjgxRXI4ZUpkcEY0NUVWWGxLNzgxQ0doYWZFbVNDT3dtcWR0VVNhRnNRdi9NbllLSnBZdlF6NzFPSEhkZG5zaTFJZExlUncrR0pRNkRDdm4yTGwvc0pmeHVVQmYwSVRENy9nT0VkMlFjMFNRb3VyWWZER2FTTk1qQWlQbXJJQ2hRTDM2L1JhTFlDNVJWTkZiNjhYaXJyYlVPbVhhemhPSFpIY05ZNjFwS2wvc3FUdFhNNWpuZmlXVHdzaHhVdnR5eU5mNkNmaDlyc3hLTXZhSU9zS0JVdENYcUFaajlvVmlzaGZRQTdTRlhHTDQ0ekhEZk1WLzEzMkFvVXhXdlRMc0tsOHZmYndoQ2dtSWNaU3VtQlhQeUhWWis3VitZM091WmxEMlZHeVJuSEdYWGl1aFJZVEtHTWRTSXUrRG5WZFZQMFFBQmtiWk03aVJWSU5KYzFUTVhqZDhyU0lacStna1g5dGVJNFJDWjdRVkphNTN3R1VNUlJzR01nZnRnaU5LaWhuWU14TEhZYUdNbFFwKzIrUDdnVkVYK2h3SitKTGFRV2MvUU1SYnlGeEhwUVR1NU03VEovbXF0YzRnZzNRblYwTks5UzVKR2FQTVpkVzgrdDVJb2w0QmYrS3hMMk4yeEloeG1TREtFcm5pMGk5aW1xM1ZWdUl1Q2RQY2VSRjRQUkZ1RG82eEZ2VFJjMG80TWNsdGR6aDM4WjVuTlFQWGhBMWVYbDY1MnV6N0hGdFRNbmM1L1ZLVjA4YUlSNzN1Ykd3MXY2ZEZlQ1FIY01udUZVU2x4TEtVMk00amhQQ0gxeWZDSnFVdVVrdzBHeUUxRzZsakpMSTFxOEIyTGpWUEZ5c3hjNjltMElMZ2piOHpkMXREbG5SRU9mU2RjZk5yODVWbnJ5QW41ME5BR3ZzNG92c1A0Z2Mzd0dSeWZ1SmtFNDdES0dtTjNQajdqalBRUmkvcDRnSGtDc3NFVXFqNnhQdmNIVStEUGxpQWRERjNhNXI4TlNrNndCbCtDZk5lV0tXa0RMQUQrQWI5Tll1dWUycmY3VGxWczRVVE1aYU1uV2xUMDhpckRxU1hxMWFUTFlMYTk0SEw4c1pxWGlaeTR1a3ladXRTbkpvN0lTSlAxYmwyaEdrYXByYkFaS2NQcHp6aVJxR1A3ZTlmczFNYi9SOVVaRUtkUm4xQ1RVOGtaaVFacVIyempXaEF4NHdTYkZUMWJVSDFUVUROUndIdytDT0U1UmgwWU1kS3RUb1J4Y0puSDJvbkR6UHVNK3FwVjc5T2plNURMSGYyYXJoUWJGK2IvRDY4YnE1L3EvS2tJTkdLdVAvZTBDc2xkSGNXd0crYkliMC9FZFgrMTU0c0JRcmprNnlXbXVEZmRJaVhYLzl0eXNhdlNqZXJiYXNJL0s4dHRRT3JPL0ZRZDZVOVRBQnZvVGxiSUU5RjdmUjQ5enNlandFRTlHWkFjUE02ZnZWTnhqeFlaSXZ0Rmt1Z3czR01MeWhFNjlTZXZxZlZ4Nm9zVWFQd0c5UVVLS3NTSGxLTUV4QklGOGJMOGlIMzdRWVAyMGl6aXJGM0hKL2FFZUZtZGhBNyt3WWJ0azVWTmk2UFRSWUpHQ2dQY3FIQWNucGdWRFJjWG5oRnRDN2d4dnVjWXdidDlaOG9sNnh5V2hvN2NsK2p6RkJWcUM3VjVoVXA5YXpQeWVZYVVOb0tHSVFqMUxLUzNvcUErT3NMSnQ3VEJXUlJVMzJBOGxMT3hOWEJHam1QdzJFZDVOdGlLbXZIczM4cjJmN215elpsdWFOS0JHTmJPaC9LbVlDLzFCcm01SWtMbitvVXlMTW1ZYzRWNmhBb3JiMGFUUTdNbW53ekRxcjlQQzJ3Wi82WTRLd2d1ZjRPaFdLaFJLR3JDSmhhTnBZTFNrTVQ5YzMzd2Y5OTM3K0VmcldCcnVOK1Q3d3Jtd1FtcGZWSFA4UU1LdUVxNGJodFZzdG1BVzAycVRleGtBOUhRNXpYbTJXTGpHdHJwYUFtVDA0eHVzTkkyY0pFdnd1bGdvd01XTEJSVmJSZjAvSG5mbm5JNzQyMENMYVZWMWFTSjNWaXpzUmk4TEdIMHJhWjUwbzlnVWx4NU0wSnhGQXlzWW9UcVJrT2JsV3BqTExEb3VBNm9OaysrUGNYZG1VVFU0Wkh6Ulo1NFQ2SXU0alhEUGRMYjF1aWJsak5QM3Mzd1Y3Q25BSlE1UUFkaE5Xd2tZbXlGY3diV09lTzNqVFpQaFJWdXdmQldMTm5qeDVvQlIyQ1krc1luRXNpdDk4STRmSHdvVFR2aGFXSG8wdGxjYnZkNXdqcXdOSFNBa25kK1VtSjBlSWNyM051Y2dIbzlZalprNWhxZk9JTHZFd25wU2o2NmNZSVl4QklPTS90V0hRaGl5QjNzYlZZcDJCMExCMkJuYXFkMEZzbTdHVnV0YzlWbGNvZFo1MGQ1c2prL0pMVTFOVE1aOVpzYnFwbUxXSE5Ybm9SQk9IV0FWREcrNVFEOUhtVTVpbjFiUCtqTU9qTjFoRHhEZVRjRmdMbzlZQ3F2S2tKc3gwVnlqSkcxMW91a3BxYkV4cDMxRDZUYzI1cTZ0YlJKRCt4MEY0NHQzcjJuRmlnWWlqNER6NGJPcVpIKzkrMFNnN1M2WXJPYVpMMlhaU05semxwcmh3eS8zRTZ5eGZjNStiY1ltMzZRa2FtZHVhWGJicGo2cElzRm84Wm9mUlV2ZkdjR3VsNEQwam5PRkhXcFJyYVdDNHBha0E1S1VIS3NpU2hJd0dCNDJtRldPYk43OVl5OFppYXptVk5pNmlJR2RoWFpvWUQyVFlHTzdVQzh3bGhmZElycm11dDg3NjV1Qmt2a0FSMHBVTGM2aTN5U3ppT2MwbW92YjhSSnppWWtuRkI5Z2FIVjVycXNRWFV5N25tMVJWU1BkU1lTeFBZKzJJb0N2NjJDR1k0MU5XbG5NOE4zSjN2MEZ0cGdVQVJkcnVENzdwaUR6enU0YkZuakNmOURuU2Zja0U5UXhuMnFITVpCMjFvOS9qbE1LbnExNXA4WW1EUlllSWhnU1NpeXdHSnFhRXBxYVk4L25xa2szNkZucHZJRFFRektvampoTUxFRk5YUE9OS0ZqUkZ4M2xHYzlaeHJPZXZhcXZRb3V1aHQxN2NlaWsxN1B1aDB4clRIT1RMZFY3VTY5WTNaVmIxTjE3TWVkaThiaVo1NEVFZk5WN3lKMkxSbEMrRk5FWFJDcS9XZzlYRzQ3eWZwTEJaUEVtdjQxZ3NtYlRENS9ZYWFlNW5uSWRVMUhzdlhjNGxBa3J1M05pMGYrQm5yUWZkbDU2a3dnSDJCRjJKUG5lKzNNRjhvZlFNeGFjZWQxc241QWpWOFFteGVRd2I0TUlLenAyd0xZb3BSZDZKYVd1T2hqNkphYytEMllPRWhaNkdJL0lFbUpxL2Y2OHpqUEd2TDdSNTBwZmpKTFVvTUY2Z1lmR1VyalFtOU9QdGpDQ1QwWDlUeGFOc256b1ZmTlU2S2dQcnFDdWtmckVzMDlrNVY4TzFycy96UTlrOUVvRzJKSE9ldEl5RWNtZ3R0aitVRG4xYmwxcThrRTBmT2hnZ3hUZVo4bmYxNC9IaWo2bDNRemlNMlk2cmx3RGV5czdzMjhCcU1BOVFaZWluL21tVGtwRzZtcCs1U3BEZkQ2L2tueVB0TnE4dlFKbm1xRE1lNUdwUjFhaTJEdUxVS1FzOFFnTmlBVWNWamFJMkxrY2RBUlR6SG0xZWVlbzkrSDJhaXRIOG4xK3BQWjcyRDBWajFiSTNoa3U2dFdQMEowVDc1Zlh6N1A5bkZsUXpnM2xOdm1EN0EzYk9oVjRuOHlLeUNoaGhGWWRydFpBWW5tQThUNy8rSEhaOTJ5Y3d1YmdmU2xCRXhVUWtTczJYTVB1NHhZR3p0ay9icGVKL21OL3h5OThBZFV0OWRzL3creCt5V0JDTHI4dWh3eVBMM1RiOHZvMGdmczB4RGxla09ZSytPcjJOSCtZeG4xU0Rub3c2ejNoek1CM01mRStuT1AzK3QrK2cremJqWDNZRThjSG00OHhReGgzSXA4WnlmZ1FrczdKVTVXNFBEQVdTeDdyT0srcERqTDdBSWo5QTgyazNnWHNWVkxscksyWmpuNzVEMjYzbVhVd0JLR0Irdld1clhiSkpROXpTRXBaZW5RZGJ0VWl5UDFRb2NzbXUvcTNhTWJXOGQyWi8vRXR2am9La3N1VVZweVdmN2NxM1M1dVc5eXZCZlJBN3Q0NTFMWFZxVWU4TnJGay9pOG9PYkhxbXpmMEtYSTFKVkYzanViK0YzQkhFZVZtYXZYRFZXV1l1QlRvaHFHTldld3F2azA1MjgxRy9BNW1kZDJ0aCtTM1Nkbi9JbTR6R1lrVU9MN2xxT2dsRi80MmR1Q21wY0lnQmFHUEdhWU9zSndqMDRDZ3RHdXdBMDY0ZkRnb3JLcFVkQzRKaURsckgvR3NIWTY5SU9zUVAvbnk4UEJBdnQxOHZENy96eFljUUQvdDQ0c0c2emRoOS9UOS8zNnk4UDZsTDVibzNjdmVmajkvL3MvK1orVDZJRC9BanY0T2I0UW42WXU4ZUZoOGVIN09nYUJZeVVQdjlQd2oyUzNmM2Z3MDBBUUJpbjZWN2dPZCsvWncrOFBMRVhOZzRkL3d3di90VjhuK0ZzbjNqLzgvakNnd29jdjFaVlBqL0RDZjM5NVNOTGR1K1d0MFlYQVNoSVo1MEFmdmp3a3dSbitpeGJ3aFppekpMOHVDSW5ySEgvdDdnSDY2OTlmSGh3cnRjRE9neGVXZzRWdnVvOWRLMTJMVWJwK1AxaWd1SGdYeGxhSzc5T1lKMytYcENNUVdFbHhneUJFNDRTWG9uOSsyd093WER2djY3UzRBSmY1b1pXSW9sMXFwY0V1Z24vQ0I5WGZyVnlpN3haSTFsOGVVcERnVytYakNwSmt2MzdIMTFaVlBMWEZ6WDhKTEhzTjBFUCsvZVVoMnJucjVScXNuWFQzanArN2k5ZFI0Z2ZmMC9JSEJRSVVEUk1BdWF4eEtLK3c0bUNKV0tVbUJhbFVLVXAzU0ZZbE9NeHR3YUVIN0ZOUHlhR1pyMGgwL3YzbG9jQmFvV3ZmMTFaYVNtMjRkZ01MdmFIanJKTmt2blBoeEN0cnk5WGVnM1Q5R2pucmg0dEZxZCtpRUQ5S1FPTks0cldUejNLOFMxSzQwdjhDOEFteGxTVEgzYnRick4vL1BHelhjSnpGNXc5Zmlydyt2TTMrdlJDOStEMDRXT2w2UE1JUGYxOTdRWksrWjVVWWZIa296dkh6dlEySC94cUJyRnlvVXRTcjBaZkxlYkZrK1crdXJsbFUvZnJoYkszTDFrOFA5eTZuY1BkYUpvRVhpUkY2VXpjTW9qRUkxbEd4c2RBbnlnN2s2MlR0M1dBZE9ZMi9SZ24rVFRVNzZFL1J6ZWQzQjlaanFEZ0twYkdMaTQyZHYrWEljWGI3OHBtSFlIMWN2MWNQUGE3dDR2NW8rY3FqbWJaTitYa2JnN2wvSnRNZGdEc2M2eDc0d1BSOW55REJSSzFRaWMvV3JyTGJwUmVTQ1JWcWlJNlprT3NnYmpHYkVlMkxtMTFCdFBjMHk0Yi9jcGpoZnFZanhwblVXQTRPVHVnY3pLbmttOUVpblQ4N2gvSjNtWmdnMXlSQ3JZT0RWMmdxR2V4Nmk4RVJ1dDZCb1NsYkM3bUdBOS9tdVF5NUdwRVNtL284ZUEyNDBFQ2dDSHl0TThVd2VReENGSi9FYVpLbllTWE12TEpFbndYdUZCelJ2OGZTT1NjekRHYnc5d0pQdVlLYTJRSDZidjNDcC81TWo3bVp1anZPM29Dck1aTjB2WjJrMm1hVXZpNEgzMStENFdpbVV2OTZlZnU2RlNNcXlkMnNvTDJ0OGNXemZTZVMvUFZTVE9ENE1CQ3hlM3pmOWVyK2lLeDBzL1BXbVVTdGRRNmcrWTlrQ3BkUm92c2REVjJoVEYzYW8rL0E0dzYxeHA3Ty8vbUt5R0lmRDk4eWVTVHkxUHZzL0RYK2xpMkM3M2dPMFZ3VkFML1hnUHVOWEJ2b3BsdmFJQklEUktEcXV3ZzArSWkrMHdOLzUwNlZvM1ArQ21YQTFqZGZONHN4NTc1azIzOUtZMms0SzFnUzhPR3E3NDZ2cjRXcERXZ2JmZzdEZlB5OENud0o2T3ArTlFhVUsvTlh2Vi9GVnFBV29WU3YzMEhaMmp1TUg1dlI0bUp1akhBSVExVGZEc2gzYmJTSGJxNVp5R2RPeUEvUSs0VUFoaEV0MXd4eG1tb3NEWW14N0cxR0FhdXE5ZnJGZUloOUJKK3pOVkg3NU9IZTBFNExCeDlPbzNiSzNYSlVleDRGdytiaTJPK0RzbnpBeDFDTG1peWJ1azg1SWM4aFYvY2o4OU0rWHJKY2h0QURWM1ZOdm1iWDV5cHZZWjFVeHpnSWZGQ2Z6eU5acFMxVmlNS0w5NU1PY0Y0TjdaR1FNend2RlFINy9HSnRMVzFBbVpvTHd3WTQzNm1sRFdKYlYxTjR6L21VU21wVjY1ZWc4SDZ5aThmZVJmQjV6ejNJOUhxM25FYk5jYXVQN2xUeUZ4ZzQ4Vm02czNadlJSc3dQN3dueTRyOGdxR0hJL1kvUW5iK1o4dmZKV3IySHRsQmpSUHVHamVySEp5d3RQVU45b1cyTlJTVEJzdkRQVDRIZWU4YjY1Q1Bqd0ZQOS9vaDJobjVHKzRMbmM3ZVZ1NXF4ZE1ObTAzS3Rwd1l1bnpHakp0WDlrU0RTYUwyOThVYWtneGRWL1I2WXkxK2ptNnYzUnN4c1YzSWt5NWxocjVGYzJtaDFOTTF2VU93ZkV5THRIcGxud2dnTkxvSHNlOXV5SkxrbTRJU283Umt5Q2VycG0rYXMxVVM4bjdGZjgzZnVRUmlYNnhCWURQRHhOVDQvWVVlSlpzalhLd0JJdGVPb0s4M1E2V3dZRzlwTlBhN25ybm1YaVRUbXZmNWhnRDYwZGlIeGo0MS9QYzIxWmV4YlN6cHAvbVlHdWpMaHArSW4xbjBqMzY5OXV3citxTUVJRjZUclJhYlI3Umd2SE91LzBQM1NTM2xXZGQ5clhOQXl2M2QramE2dU9hM2huMHZZSTUzK2lsRnM1R0x0WXZ0U0FFbW8yWjRIZWpZRGtIcWFoUzg1N0hGZHBhd2gydStRK1A1WUQxVk1tT0ZTN3Mvc2xibEhvem9qbnVyZXpmNFlkLzlwV2t6Q0wrN3Z0LytUQm1JNmo1bjA4YTN2WC96R25LZUw5bjFldmtTSDdFRHBCemhCalpZanUyaXlHcFc1QUFBMWZhOFkwdDhoNnVPcnVuQW0za0ZhWGlmejlEU0NPTEt2YS9xbHFsRU8remlUN2UvT1Z6aS95RjV5aHZyOUpXall4dkRwNVJpdUVhZkhFcDlQTFkyM0JZK0twbnZjUmtlK3I0SmpsM01BN1NudFp4UC9ma2JTK0N6MXBpMFMyZUc2aDdyYmpnSGVlTkhuRGRydENlZTQ3MUcyalpBRDd2ZXgyTFV3U2ZtUmhwK2ZRclcyZ2s0SDdRTnBCM3ZtTWQzVXdmSWZueEN2SDB4UC9mcERpVkRzQzVOV1NJYWxRL3FqYklSMEo5dml6Ym8rMC9QWThpSnBhbDdkd0syZC9pM3JLbEp6N1lBRUIxTnR3OXhrVWZhd3ZoZ3daeGkzQ1R3azk4bHVvVFdmUDU4NFhmQTdDbTk5VldBR3NJeU9jejdqdDhobUdQT2ZIdFAvT0ZxQ3B6anpUM1BNblIxQzJVQnpwOUQ1WEp4UFU2ODVzZVZES2IvUzMxNWtwVzF2NHhIU3VMUTk1d0pGTzljSzRiOU9ibjRhM25HZWpPN1A5MVB1dVZITnRhcWFoN0kxK2IrTDVlN3MyL2wxRnJ6Y1NsWWZ6d1BkMjJQRmt6Z2YvcDYxNWpJKzY4NzBhbW16L3kwNWRkcjlKLy9PL056NGNrM1FqVzU1aFBPYnN0MVp4N2dxbjlVa1c3OCtUSlVFQkxkbGV2bmdIRkhuaTBuRnJrVnY3WFp0UStlemZSNjk4S1h5NGxYN3BDZGZCOVplZ3p1d3dNTTdQbVlHc3dBOWE1UnFhelF5a0xYMnZLdjFmNHVXTXo3Nys5Q0g4c2I2RWU4RWJGZW56UC9WYWo2SnU5bU1KNTVZNUF2Qk44RDVXVlZSSXlqeW9ZMkdNQjRyTUVhWHZ2N3V2NXdFNXVSZkh0OFJZWVFJenYxZ21DVlh4NitCeGdxVXhabE8rOXVSYXhTTWF5Y3JYV1V2dS9EWDRQZC8zV3MyTElERUtUQlJjRjJLK2hlNEk5V3ZZaXRxOUNMZGxqbFlLdFYxbGtSMU5EU0JuRUhHTHJKajU4WGM5YUFwNm5KcVBzY2hCeTRHa2dRU0JjOW15d01NSTZ6alhpZWJVWWt5TG9aUGRkb1pCcTBYV1R2dEtncy9ybHlmUW1zcnNZTkkvSUlhdjhhRC8yMEtrYkxWN3dzNGlYR044aS9RMFVueTdMUWtEOGFtaFRiQXFEV0sxVGtuV3ROTG5GMXliZWZkNTVCWEFOM2ZuNmZNOVM0cm5ieW5VMzltaldTSUJ3QmtvWEU4SGR1QWNxUHFpS2NobVpGbVdkbks2TStHaFhWeWlnVmhmaHNNNE9pRndvcVZIT251Q2VRelpyQUR2bTl3VlI5bDhyK1AxUHA0Q0t2ZXJDcGVuUnhWTTVwWCt6SXNvRFZpdVNERFlwZU5JTzhDRzYrUjcxV3B0dkwremMrUjd2cWJlZVYzbm9GVkVkSXNiTG5UQ1JUaHE3UXFBQUdGV3FkRWxOVG5sRjJoeTlsNytKNVMxeDRsdGlDdXEyc0hiS0dUK0kwMTA3SG04OE1YRzJ3aGZkWU1MN3ZSRXBaRkZEMUxjaEIvendYMitFQW1LT1B6NTNCRFBjT3E2YndHUmYzbjhEOUtOTzJwbWJPOGVJWjVVbEVvL0NFb0RyTGl5OXpsRjNWdzRaRENLYUZ5a25xUm42RDNwZXRUV29GeWFhZ25nMVdpcDJwa3Uvelk5clFyclU5aEFxUWNsTGRuTzZJUWxaY0dJYWlNTUdVT3VFaWRWQ0dia3ZTK2V4RkhoV0ZFeFFqWEszQVdSUm8zOUl3Q2E2VGNRYzdYQ0dlVXJ6dk1hMEszdWZiZldPTUUxd1VDYTBTNTR1VEdxV0tad3BEK0N6VWM5TFF6QkJGWnJoQW5VQU5QWkw5QzJ2UlFiTW5VS080NXNLeTM1NVQvQjlhbCtJK3VKMXBiSWRxVVR6UEZQSm9hb3R5YmRFOFQ1V2RwYzg5SjFTUE1BS0VjNUlYMDNnMlkyQWFwVHdDbmJYMVRlT0w5cVZ6ejJIOGc2dWR0dGdtd004VzhMNGJtM0gzME1zdzh6Nlh0c2JEY1IzeXNlSENEbmJoSVdTSUx1ME43WmozZFZzbGlHZXRMZU1vMFA1NnlXV21oaXl0NTJxRHpOVGtnOGtNNG5Xb2JzVnBRUTMyMk5aRFE4YTh0MkJ2aGwrTC9oam4xK0Ryd1dRQVJaQTRiR3lHVGwxb0U2ZmJRMTVjRlJ1UkNxT0c4NHhSZ0J1cXlZeVZZek9qZlNlVWQ5RGpNRmlGZHNMVkFmRythWGd1N0VpcE9IUUplaXZuSWxMczBnZkZlMlA3ZlNFRGdnSWNSczRzbmFQeVlxU3ZzN2FlV2hQMGUwd2Z0aXlmVWN4M1RRNVFGSURYYUttbzhvb3NHQ3prcHN4T3dPL1E5NWhjcEUxR1YzbXJaQ2ZqVWtQZnd2VU9UVjBzcUxOQ0p4eW0rZk5BaVJZYjUvUnBlZVpRbk1xMEVkSXgxQm40UkVJOVkvM3h0ZldaQzRiZjIrR1FFZ1VKbEFXTDJxTDEycVgyQ0s5UFRlMzBqR2hMMitSOVFoK2NjSVhHYnA5M1hvNk1mWnBsdzhqU0Y1V3Z4Y2dIVzZOcDFLZHpPY3gxRXdoY3FCK2krY0VVVk1aRS9XVkFOTlA0ekdCODZKVnUzS21hbWN0aDNpdHF1RWRrTFRnenRMZTF4UWJaUTMyZW9nSzg2ZnhDdGd0N1dVUnhEZDNXOE9uYWYxdXNhZU8zaGYzcEkzczFQYi9LZlFzUmtSbGdYV25rdEZ0bWZsLzRtUmx3dmgxMDZkRzgxdzhaRGJYMjF1TTZiWEZYMzhjTEhUdVJhRHRVMnZ3SHRHK3dyYW8reTZuZ2Nqa3QydVZ6UjBzYm5HY2R6N3krVGtYZjBKTnZhZFJUUncrNnJhbkxHeWNFUnlRZkcwUjA0VnNhdlRSMW1iYW5DMktzRW5CWU5YSEhhSTV4UXdhQlA3dGpib042eWkxeHoxZFQ3OUR4dmVZOW4wdGR5bXhXN0JoejEzeXJtUk1PTXlRZmdwbzZVMldBaUtpd3JCUmpQTHN3R3RUVWJkZit2V2R1eXdKb1hZVzI1Nzd4OHVYdlNIbEE5cWF3cWVieWdrNjJlSTlhSERXNzFvdTB3dzl0NlpkWm5NdytkZmRDTE1mOGN2VlpRcDZ4YWJXNStEUUNaZFE3K3hCZTZnTDAzaG9mSUJJVE9GK0llSWFMVFZ4WUMvZk1YcHdxdnNXc1BKdDE5MmkvQ3VCSXpHVldVa25mMkUvTk9LRXgvb01kNXZGUk5PL2FWL2hrNkpxTVg4Z3ZjZCtBSzVzdk9CbmNvNHB2YWFlektKZ0hKOEIrcUlINmNjc1U4WDRiVjVjeXN5d0liLzhQeFdodzd6SkdZVE81MVdRTFk2WWNNYlRxM2hmVFd0YnZxcndqM2NBcm1hRU56bm5XY0dYQk9PRlczOXlldm1wOVRVNit3eW9ySitUM0RvT3pZNm9BVWlnZlRsYlRWWlNGZWxYbU9vRVo1Qm5OUnloUHZoM0plZHlyYmtYQnpHeUd3bjJ1cDBXTWh2c2dRRi9BRXRSc2R1TmR4REczd3VRNzhzNW0xY1RFVks2c0phajdmQXpRUmdBblBBMlFueVRVWmNDQ2ZpdWpibWNCOUN1TXdrYkVSZXhnTVlPRHl6d202RjdhbytmcU12YkRrQzVSWWx0YmVTNzBsWE45RGYzN29vZXhLTWc3UXh0RTBKZEhmaHpLa25FVTJwZkx4NWZyODIwZW5KRDIzZWNkNmhsdUxtazByOWZYNllaUE9tNzZHUExaME55ZkpDODBjRmpaTjVsVjRjUHVYSTJHZmtObWF2d1d6MEUxQnVUakl5UTZJcFdBejRSN00zRXk2SjhNNmNKdTEyUW91REdINDVHbjR2MkgvRmdEN21udE1lK1B1aTN0emkwWnN6WCs4VTFROXlhTGNqRG4rY1poWGtmWGY5UGJ0c0g3TXhLS2owMU5tWnJhb0t6QStUbnJNc3pSenVwV1lkUzlXUkpJUU44Q0Vid2dNa0c4ZDBaN2d0d0Q3aFB5ZWt6czFyYlBHUmczeXNBZGN3RzBCZWFZb3gzaGhnM0ZNb21hVkZVa1F6Q3VSRVNYWkcvdmlKd2o3SXZJdEJOSmNOekplams2ellPakIyTy80aDNLbkZsSTJoWFpYdlBVdm12dTBYMmZ0MG5iKzZGNGlsV3hYUkNRcnI4cGgzbS9jVGkveHp3WGNXamFsRnBlQlg5WGtSbmRvUzlnZkM1dkZqZXVMOUd0VCtMejZQcTFwYzlSSXNtdjZSVzR2MUZEdnh1NjZzSXYvajZtYnM2akU2bys2dk1xbE1RS1oxR1lJTDhYa1FwcU5KVFBqVmkwUTlETUdORndJN0lyMmMvelJVaVhWUGRDTnA4cWlGbUsweCtKblpjMmpiUjdQZVI0NFlURHJhdkpLTjhDL1FDVUIyZEFhR256MmpQdzNNS1lDK1ZKOG56UXlqTjFIOGtKdEIxNTcvd3o1ckxuVWxQamNaL1lqQXZoZmluaWNrdUQ5dTk0Y3c0UmZmYlUzWm02c3N2amVsRGxZVGdmeHMwb2Q4bUFyYWxMY1AvNm91RFNoZzUxcndMZ21LQ2Q2MmViVjFYT29zdzdTUUN1R1JuRGw3NXoxbHVuNSsrTGRYdVpPOGpqa2p0MSttbitMRkkzNURXMXRNSGMxQVlSeXZNK1QyN3NtYkk2NGtua0IvWmlTVnZHa243U2wzNzViMVFSa1IyZjlHVmMvNHltNG0vWm90K2V2QkZ6NUwxL3NXOTF4VmZ1aUFtS1hFTGh5NEs2LzNURXZodlVWN3lTb1R6Z0pEOFZIbk9xSGFaN0dDZmNXZ3QwSXZoMlkyeGp5aE1CZWtad3c4YWw0bGdTTUFKRXZIbFBWUnU4MitHUXRiM1BzK2Y1dGZmT05UNXRSVGFsNXFQR2RzQTlHeG9ON0luc095ajJFakhKWkRnOHpFTDEwVURFUkpqRVprYkp2cTJweVlMaHo3ZHRCdTJ2SnlkZ2h5NDZKNW1mSjh5TlBWQ2VNTDhHM0xxcThnSHVDNStrVlpWUHZlTG5oVC91VVZYOVpwUytxdFJPeStqcWQyVFYwTnZYK0NYNEduL0x2SjFHVFZJdExINUQyN01WK2ZmWHZiN2N4ZC9vbEp1cGNmWDc1V2Z0R1p4bnNhRHVlKzVleHhuS2ljdVVTdnFrQU1VRTEzNVQrcnpkYzAyVnR1bnFOYmxmYyswYUpJdUwzYTE0b1RnSnY1Rnp3RlZLSGZINDQweXJrVnFsbUVDS1RnMTlsQ0xVZEtmK3VUN085WmgrZHpVSk9PRUFZUEpYZEdhYmxubFFqVCsyNStXcTg3ZitPVVhpWEM0all0dElUZUc3WWQrTWJQY0I5cVdQbUovNXdyOE52VnNXN1ZBRjV2aWk0V29pQ2tyc2hPckdGVTREVVJobW9zQVh2ZzNJYzBjd3p1L01yYUJXUVJwUDRmUER4WGwrSXdkVFZ2aDI1V0Fxdk1BZHVjMGFzVjA1Znk0enpDem1kREMwUlJGalp5N3kzZmk5S0JDdFhINHdyNGxaT1ZaUG41SjM3RHJEK2RDOThMbnY1OTJySk9ONytlRjhBTTQ1UXRuYmR1MlRnamkxTTIrSjM2OXpmNVBrYUIyeTFFTVhjY0FOa1YrL3VTT3Z5WmUvV1dJY1NMbW44OWdQbjZNT3p2bStSYmtIUkdLdURjcDk2cEI0aWk2N0t1REt6ZTY0dmU5NjNOYTNGb0dINkh0KzBrZSs3czBwWHVyUHEzbkNQQzlYdzY0Z2Z3YmhUR0JzcHN0bm5HdnMxcDhHNC90MjZBSnozTFVPOStUTytxeko3VnhacjduRldKYVhEL3NtVStpWDVIdVZBVlIzZnZoU0w2OGFOcVNNODdSVElnck4xbzRGYVQ5Tk8rd0M1YzJzTnZ6TnhieExBTm9nM0VvTG5FVmh1RGVYUitTcmxyOGZjd2NuVklBVC9QbDdxTGFuKytzVEdOc3pwalpBaE9FNC96Ums3VkRkenNhY2J3ckRveXZnZnh1UkRPeG9rZnZyZ3kzcUQ0eXFpcUZNUHY2QUhPQjJrNjgvY3NZQzc2SExyVmlXZThhQkc4amd5djBmMlJ0TzBmdHUxY08yOVJxYmVqWTFaYnp1djY2cXc2amJSYlRGeEtjRjFra3dZeWVTS2ZGNWNweVBVUjd3N0dvMGNLSjVnakFPak9jWitoenF3ZERRMWNRZEQ0ODJLMU1tS3dFbkc2YUdCanJqMzd5S3I5c242Qm12bE91Tkt3UmY3anQzcEx4V25GclRkbC82NW1sRGo3KzArQXdvMTc5ZTdPNnc5UjNmVFhNY3d2TU9uMHNXK0xlQ0NlYXQrYmxhcTlBbjhIRWxQa0tjcGhkOUZPOUIrbVlGTWQ5L0R0NTNRR0I1L3RLNDMxVXh6b0xVSCs3cFNUbkhCRllRTEF0TXhSdThKci9lRVU2MEUvTEpsZmN2NURLMlE1ZTJCVDdydkhiMFIyR0RPV0JrZ3lZKyt3Skx1MmpGTnQrQnA2MjFUY1lWRGFXZnA4dVVvZEhIUzd3ckg3WGdrT0U5d0Y4QjQxckt5NWg3TnpYMTZHUUV2aW1hMS93ZkVXSENIdk0yMGw4cnVWNXllMU5UdDloL1V0Tlp3RWtJdThNaXJCMnlFemhmV3VVWWNMNFA5K2RITW5yaFg5VndWcDZpOFJ1cjlwbDdibUpmSzcySGNZS1lSTG84OHppNzJxbU9IN3FLT2VEcTVPa1h0cXp2T1E1WGF4Y083YThKWmV3Q3B6VWc4S2NURWtOQm5rOFdaNUFsRmkyM0ZiZndqR2RMR05LMnNQQnl6Rjdtb3ZNcUVvK2FNNXFpY1gzTmZRRE1DdUNPTVM0YnQ5RG1jSXZqNVJHZHA3VDYreHFQc05PNHNvcWo3VWdDQmpPTTdCQThrZWM2ZjBYOEltazdMOTd0aGwrU054MzRNRVlhMVdsZ0RJWmZuUXNWODEyVGd3cUx3VXY4aWw3VVpEK1htMEkyYXBqWkRyeHh3WUpZbk1mRmRtZ0NwMmpLa09OVnNFeW9lM1BLSFN6Y09qYkh2NkZxZStSNzJCcWdzTXhpMjRKeExhM1BmTWFWeFRqT2NuV3NFOXRqVzA1cW5BVzB5dnViaG1Jd09QYkRhOERsaksyN3c0eHhZM2RjTmZVd21HRnE2K29lNnI5WjNxREkwaVFhTlRmTGhsdlVXSEE4UEZ1YWt4cTZ0TEZRYkNaVHJpNkJHY01mTGR4NmxjSG5yTU85a3cxU2N5d2ozZTVrTkxMTDkrT21HMDBZN3NrUjRSYnE5K05lQzkzUDR4YnNOZisveE9QQk5hblpoTXU1NzRIZGF0WVYzWkdYYnNibytUbHRpV09WbEdrakp0SDlBcWVmT2lWRDhZZmo3dHJaVDlkNXp2bzhTdVFOUHlTK3YzcVcyUy9ueWFXRzdrczUzcytibnp2TzlRUTZ0cmY1ZXdTajA0MThEMmFaK09DWmc4T29sK2ZGMS9PbzZVV2U1WGhYWE5SMUpwWG1jdi96WTZpQSs2M1pqcjlQdk9SYjZUNzRmejFJc21CUXFZRjZiK2hHeDd4eFZDa29zK3hzZE9YNnNyTlgyWHQ5ZzR3RE04eEk1VEVqUWN6NTRsVmRGWDNmNVZXcHZSQVNmOWNWK0JUdjFGNzg2UHZ1VkkzaGR3NGpINUJEUUZJUWExRG9xb0ltb3FOdm83d2FVNGN0bUdIaWF2U2U3S3JaVlZpSDFsV1hLWnVWd0N5a0Q2WndXUUNKU3BGL3BQQlI4S0dCdlN4OGJIemVvY0M2Q3pmREVoalpNbWIxN0RDdGdkS3RjWk1BdVp4T3N6aU1oc0VtbnpwVklXTWhzNXpaOGg0b1liNm9kOEp6Tjd4dlQ3bWQ4VFlwRkFsMmtvbmtHalI4OXBaZkxGWGp2TG9JMk5xTk1KUXZkYlV0QUtKelM1TXljeVdqUTVncTRHb0I0UDhkc1B3ZHNQd2RzUHdkc1B3SEJTeFlWNEkzUjFBM1JJRWUxR1hJNFd3V1pSZTIvWEt2WGk5MExwNXZDeXJ1aEMwTUUwdVRCMWNDRlh6dzhienpGRUZOekRLaDkyT0EzL3hlVUw4dWJPWVVHK3dXZGM2emNmQkRGbmlVeGVYNE1BNlBIZW9ybXhVOVd3T1JFL0lZU0N0OGhicnZBUGVEZzVPUFBuWitWM3VSZDJOWDhMeFZpQW9QOXJNeExucXlCZFYzaXdMdGJpRFZvZWkramdGQlhJSzZ3R0hBN3RrVmhrZFVoS0FOZkpNcEFNaHEyZ25rdVFxSXBHN004eWdWZVFuS1pHei93SUdjU2N5L0V3N1JQcnF2T0pPUW9hbDBRRG9jMjhDZHpaeTJVRmZhMFpaNHptTnR2WEp3OUZVZ2xjdGcyNWpmQTJBdy9pUVJwOGcySkRDb3hYc0ZGU05RZGxaUWc5MDRmQlZLT3FJMm5SYkJmZVl5L0tEc2V0NXJQbHhvazFsREIwc1RKWTZSWDQ5MWMvbmR0Z0JINGFLRTRuc0IrcmhxMGhtODl5MGE2d0ZDYWdDak0vbHQvdElYRUZwUENsRDdMa0NvTlBxRGlpbXZnWko2RlZMU3ZnMEQ0ODVuWE9xME40M2ZHNW9MZlVKb2EwSkxjMm1uSW5pbzlFUU9ObHFIUEJDRm5CWktuKy9GQ1piWjdqVUVrUjBPTTFSVXBqMTZocVljbk9rQ2cvb0ZGRHRuZHNnbldHYTZDZzE3MklDOHlKTG9wbjFuc1REWlZiMExTRm0xTFpnRnVGaWd0Q2MzQ3F4Z3pEQmZIcEhPbUFlNEVHSVZxdHVDSk1NdWlzbVl4NnRGeUgxQmt5VmdXaWlLWnJhRDYvc29iN1B3dHZQbWk5Mm5GTmRjQlJCMXlTT2lNMFErS0xKSjVVRlFlV2psbnZOOWd1UUo2eHNjeDhNMXVsVndtQVBwY0NmbDdCSDVIWGJvSWovWDBoZjVXcUNXUlBtOW9ZN21vVTNNcmdQVVVkS1BLTGhZSEs4VzNSYnRWRFk3RDdlaWlLK0MwajlEQjBHN2orSzBFR3p2M2g4M2kvVzRiOFM5Y2RHWnBtWW1vMjZ4ckh3dHlIaHcwcm9vMEVDRUg5SjJwbk8rRXlrREVsd3JzWFBQWUZVNDl5bEpFakliY3djSGt3NlZSV21JVUdIc25nbUNGbStwM3l3cVE0QXhYSXhURkdnOWVnWXJBVk5BTnRtM08waEgrcEZiM0VqUzVuR1dFNWxnQnVNRVhMeWJtaUVBdHFDY1h3T09jaUsxRzNnL1JUbWxtd0RpUzZLQjhuY2swUUE2c0lmK0thTHVtM0lBejNGWjBPZXBlRDhBTStScGUzcHJic0ZaZk9hbjFsMTc1bnBCeHoxRkxaZHpUWFRyWmdibjY4V3FsR2NYdVMyNHRqcktUUVRtRXNYTDhUcGN3UmgwWTQwNTM4bEc5UHlaazYwbGxNblJhVDV4NHh2N0pITzFFNHJQVE8wVXpuSzZlMU9mN3lSNllNK1gxRUJYRTF3Z0V2ajJETkEyMWdGSi9JMUd0SWl1OWZaMUsyWGJseXNGL1RoQnZzSnRsNjYrNjJYczlnYjNIdlFKRm9oaWtRQ0xUY21jalp3Z09uUmRqQkFoZ1diNnJuYWlFSm1ETHA5bnQrd1NXY2l6V1ozdjA1VlZFYytzTExLaC90WDNFT2Vld25QM0NvbldOVHRHa0daVlJRWFZaeVZoU2kwM1BFWmtKRHRSNE04M2lzYlkyVWJjejk4bTBQOEt5N2hCR0J5d0w3NUlVQ0ZHcE81dG5Oc2hZMGZQWWxUZ1RLR09objVkZVZhd3Y4UFB2dTUzM0ZYczU2VVdxd2JRSjBlQTA0eG1ETzBVbTgyemo2N2l1YXB3LzRrRUFCc0VPUmw1eURoL2MvWXkzcXZGSENiaUZNYlMvc0hWRjU2eHVGa2tlblJDTmJSMDcwYnhsa1RiZUE2QUxSaDc2TE1aakErY3pJdDBrTy92ckw2LzErZFJNbWVwN3IzZEx3WUFsbmFLSFVaRnhHSDN4WHlYdjYxOHE0bjNwcW14TFlDemlmT2NVbVVianA3TCtER2M0NEp1Mk9uMlFmTGZlei9xNisrTlcrUWgvMXYwVEwrQ0Z2UytQMUNNUWxDYVM4QU53WDNrVlR6bk82ek0ycXkwWFlVcVkrbVlwT3JTWDNhQkhTTFFBWXdwcTJlT09XQm84dTRLZUJpUmswQWZIUG9rbG9iUGhSeEczZllzSUdQa0RoKzVGdHVNUGxwa2RyM0ljcmFzNTFrNmMvcWRlL2V5SU5FTitjVFNTZ3IvVmpCMHpVOHBZL2tCYnExRTJBUlg1eEN3RHNiaGNONEtvajEwbGpEYWRldXZzZU5iQW45K3FmUlkvb3l0OTMxNjlFVE45NTNNTDMyWlBQK3d4N1QwMitpT01aOEx2K1BQSEhmVnF2TmpZeTk4SmhUL3dMaGlLdFBPRkxVYmhmdUJKRURvTEZCRExaM2VkcDZVOFR0RG4rOGNSazNNWUpEblk5WHR5NUw3K24wODZuaS9pN0hFMG5GM3kyNlc3Ky9XL1JaMGJ1S3c2aEVScWlJd2FVRStBZGNJNFJ0ZXVuM2NVZFF4ejdFNFBYMFZ4KzN2TjR0S24rUmk3TVc1ZEo5ejBsV1JNMUJMc3FhNFdVeUhpRXNKQWl5RHlNOS83Q3lDUHpyQ0tiNG5CM2Z0WEdHUm55R1krVG1xRXlybFdRcnAwOVhKQW9kN095enoxMittSm1lbXZ2QWNZUmpuWkRtSEdjS1lMRHhUaDNNTjRIcm1lZjU2SVpXQjhzb0RUSW96ZnZUZWl0eEp0MzFIUUM5RTBNcEtXemkvUnFpR2lCZ1ZqbHZmZW9ZdVZUbEViWkdJVS9rQS9RdURsWHdIK21rbHVTWjhkdUlaMm1Ed280VzJmWUZzUFFCNE1iUjE2QjJhQkwzUm5GZ0huTWZQMnd2ZmlKWGhIcW5PTXRHY29md28wb0VERStlbGNNSFJEWkxDbTBVNjl4TnY5UUtnd1ZqZVpoUnc1N3pLOERmWVIxWTNLTDVrL0FNcVVJc1F4cUoyNW5VMXgzR2JsQ01sOU55TjYvaXR6WEpYY3ptekpRZlcweHlyOEVtNXVTTFhmdWNjZnF2Tzh2aThtSkhNY2RhSXI4NzRQSFlBVEUwNXo4YUlyS1BDMzl3aW9ZSDdXUmMvUS80dTg3NzVlS0h2Wk9vU3lJc1ZDVktrZVkwMG1pQXlLUFcxeE01dmt2R1FoZDJ6Z09QRWlROXNnYXIyMTVMYkdhVXZpMG1ObDRLYTJHcFJQSGhkRHZ2SEwrWDF1Q0RvNW5WM3h0VjlZNlNQMzV1MnRNWFRUUUszTy9OMmZjbE1TbHhabHgvWU8zYTZrMXprUHAxNGNDSnVaMmlEZS9kME84azJpVUZocGFNbDhQc0NXRTNzOXdLekJReGRTaXhOellxY2UyNmJkb1p1QW5FS2lqUG1BT0V5RURrOTlPK0cyV3pNc1phdTdBcVNia3cyK2dqOUI0U3RtSTNSTzIweFpnSGpkMnpzVjkzSWlham52L1hIMy9yamIvM1JXMzlrcG1iY1RTSnRram5uN21ZWGtaTnhHMWVYS1p1aFNGeGYwdWNNRmNrMFFhQ01DSUJ5a3YzU0x4cVhzVWVDeUlFbXFmUzJYUnpldHJ5c1hEOFg2dTJmT3NSK3Y1NHI1cnJiZzkwaW1ydEh0aTkxK2RMVVRPQ0VxQTBtd2owNjA3bG40c0xJalBodVM4UUwxVG5MdE1yVjNWZ1hxUGRSQTRORy9KZkhkQ0RIZXFrM2lOYjZ5N0VyOE8rbU5rRG52cDl0MzFUaTNxSndpaDIyTGU1Vm9ROExZNmZaY2pXWXpLZ0I5N1phSmExWWxTS215a21XSFFiZWQzQndTNXdidWhmS3o1aTY3OXM2bDVoTHpqY2pCZG8zWHhTUW5yOWwzNDRtSy9tbXNNS05aTXBZZHdEd2U1Ull2eVRIMnUxTkRTRGk2SnUrT3lLTlZMdEpaSHFTak45L1B0T0hUSzI2N3NmUGIzdmxzb3Myay8ySnZrSitZN0hxa2NEWHNaWUE0QnJuOStLSytBbllJUi9ZZ3JvdE1ENGtBV3JuKzAwazMyQlNZUExxa1d4QWhOckJDYVp2YVNlNk80YnRmZWFSTjRNeDc0Mnp1ZUozNVhrTzNnZUxrdnlEeXJIck4rTHMvcVJmQ20ydWVPck9jVTVjVGVWeVFuTjhQaHFDekdHTDVrSUtqUXJhQ3lKejdNL3U3U3h2NHFETFp6TlNiOW12UW5ZOEN4SFdtUWRiT0IzY0srY01IeVU0N3o5WG1MUmxoWEptMEI0ZytlUGM1L3ZPbkJVMFY4clMxR1NFODBHazVhdGM5K2UyT1k4Snp1NllLeHJoeE1oRzlQQnZzQjJSWVd3UllJd1dQcmUrb1pOQ201VlNRMTg4NWVUVHFTdUExRng4U3M0RUVWcXVXSFVEYmF2RG1MUTl1VnZtNW0zM3dIUG1ZaEw5ZW8xS1RkWkVBZTE3MnJuaFE1b2gyRnM2bE9GRlgzd2ZxbE9ZNmRjSk91LzBsWERoOEoxeVJaQk5OSnNuRkRVakpaNmgxblk2dUdoV1V1eTkxR2tRbmx5YkQ3Z09Gc0pGVER5ajBPTlRGOXI5c3d2OVd1SEczdjFVakc2cEozL2dqQjZ1RTZxdHVjTitvWVlEZXpQTGlXZXlxN24rb3BGZGRRNTR2UjdnbkYrM1IyUWh1alQ0SkR6dTMyZjA5L2sxVFRLY080aE02K2NiTlgreWpQbWtFc2VkWXpITGVBUDVsdE41Y2dYSHZZZi9JWXkwY0x5UkMvNUFzNXNiK05KYUUxUzFxQjBxN2RxeFRuS0hmR3RFNW1WcEErQ3c4NnJwSU5uc2NRTEt1S2pRdTdqTzkvaEVORklnbWo4V2ZyemtPeWlXbTF6WG81b2NGM2d2RzhabVYreWswenNldmI4UjJVOXRTSFk3ejNPMVlkbEhjang5aUpKL0ptSHl6WnhWdnNkK0ZuSHloMm9CK2hJcDMwV28vTWNUSzkrL1gvb1RMWDhzMzlpUGVQbmo5NzVkQS9WajkrNUR6UHlSYytOK05yTW5ZWE5QNHVaN0NKdy9sTGU5MWdUNk04L2N1NGo2N3o4WDZTQklKdU9iT2xrMHFxMGdiZWZ0TTVHODZXUFpuS3kvM3VvWjQ5eWJnNjJ3VForNEpyM09RdTdaZzcwSWZmOHNZdDhQNVFxdkUvM2VSZmpibC9qM2crUHNRd1Q4b1RXOWh4ajQ1elg2SUlsL1h6NStya1hWWmJRN1o1TVdhMytUSFBoYVhOeURIRmdjazgzTnVzL1ZiNTRqdHpVVUpacW1JYzRPZ1kvdGFFNDI5MFBuQTVnVWswZFlHckw1cmNHcW1ST3ErNnM1alViVE5PaG5veWFNUEZIZmRvWFVyUGZaY0ZjRHpQdjF6TTJ6bWl2MnFvb2pNRW0rNTJKeS9Zdm1aZUswWnFNUVZoWTE3a2FrN0ZWanB6b25RdS9tV3hVdlRWaHZnT2tpZlNnbGF3M2xWaloxR1NpSit6MVVaNVA3OVNXMlY4Z2JSaUVmWDBWbmEwUno4N3l4S0pGRG5QQ0w1YkpzQkZiYVM2eTcrWTNCcUVkWFFBMXRiNTMxM1o5VHZiZkpZNFZ6L2hueVFqYlNSTEdQTlZWVEdKL2p4Z3E0cVc4NUJzUzFvc1F3NXNSTlVSWE1GNEhPVnlSVXQ1UFhraEl5OUxpLzZmL3llYk41alIvZ1ptd3dCc2tiUmZkdDhIYlJsRXBrNVkzM2liNU1Sd1BNelU5Wmw2cUIrcVNzNHlqclBDcHVIN3gzNnNUSzlldWJlT1JxbitPOHJhbkR2WWp3cko2cmM3MmFveXE0bVhkWnB6OGJjN0VaWEczNkdXT01BMjVZYVUrMzN2d054dDlTMmFCMUZoWFk4RUhOcm1pczc4N0N6dWFqc1pPTkJyTzI5OE4rR0ozYkJZSXcrcG84WUM0WE9MKzVUU253VkpWTnFUZTBSOThSalVmdjBCZGc3ejRiZlpvSHhyYXVwcS9CNk5qVGgwYmNYU1p6UFQ5U05BcjdLYzFpQzEreDNpemJSM3dqakpzWkdwMUMrVFF5THM3cnUwT0VqMnMwOHkxd0YvbTlpcHFOUmpOQjkxemF0RHViL0s2bTBzR2NxaHZNZzRYeVRVZFRrMk16Qkp0R003MmM2d2szalRReFp5UVFCZlVSeVFrNkM2MGFZZHJoQXVwTUg5Vjhzdk5hdlF5dUtWOGt0M01DS0hmS1dvS0tjUW5ZbHVGem5nTDNqZ25CNFJ3aVhnOWp5VVd1eGtQZFM1bWF1c1YycnBkdHJocmMxeHRpKytLRWJBeFl4bWU5ZFhyK3ZybHVSemo2QUozdDZ4eTF2cmZSNE5zb2swZTNHblNDUGRtZzg1N0doR1h6UUVBMUdnbCtUVjRCOWEvNlowUDM1ZTNyOWhQajJyTEJ4TDI1aGFJV2gydzRUL2hQU2U2N1FYMjFjaUlWNnV1ODBlV3hhbVI1YTcvQWZhcFJUejJhYUtKbmlEZnpUS05BQ2ZuRVlYbzA1dVJMVG9aUHg5UGNPOWZJZDhOeldXL3VyRDNXRzlNSzJFWWlYRU0yQUd1QlR4M2hCRkF6NmVYd0pyZGROemZEL0NUZnlzbVNaM09CVC9DWCtQWk02enFiODUwWjZObVljN2s3dkx4OTNiM3c5VWFhV2thVGYzK2ZBZXBmTDIvRGVwUGE1ZmJUOWt5UGMyS2NnK3pJdlYzOXpRV25ha2VzRFcyVGQrMmEzSzg1WHJzR3llTExqM0diL0JoQnRhM3h4NW1XZ25XMy9yayt6a3YrQU1RWlBOT0xmQVB0dDJJekJQbmdUTGYzTklvOHJuRlRPT1M3dW93Znd4akZXRUpmeVMzOVhvTVpIdkg1YTg3dGh1MHB4aEZlYVJLVys1SHdHUWcvYm9aOGJGL0JOZlN1ZTROMlJxT1A5MkkrRnNYdnhpUi9CVzZNWFRZSWh6NHp5dzJJYTNPOElwUTlWTE43UzI5aW04RnlnNzdZcTl2TjR1L3dSeXNPa3p1NXdzcmZOWGp4NU1SbTFlMWJ5Rk9XYm9MVnhQRVd6SWwyV0lRaFpTMWhlRWF4ckhaMWZ4TzVZY3lsNUFqdWQzT3Fwczc0Y3pEVHQzRDNMZHhvazJZdFJWN0RqSnFHUTUrS09DY3Q4Q2tsSG5rSjQ2anNjOGJlTHkvUnhuTlg1UklxN0F4UG93YlZ1TzQzTkRTUUlPN1ZUK0UyNFk2V3dKL3ZIV2ZPMTQxeVRBdkdCd2FUd3ZsSU1HY1RPa3VQWm1QdUdlNlovTjl2TGdNb0ErcWowUEZzOWtZVDhRbkNvdDdDN1BXM2hReUE4ZWU5L0ZOeGVXWkI1c2VtVVBmQnp5VmdNdnorVDhOalR1V0RxMHNiVTczTms5SEZvWlJ6T3k5TjNZeWJQRUFPd1o5UmIxUS9BQWFMNXVqNkd2SXlNRmdKbFBvVzFVbmp1dTZpSmhuempCTGNRcDhqMDFDdlI2WitwLzdnRmQ4SlhWREQ5UkpqSy9LcVRxaHVUQTB3ZGU2OXlmN1dHVnB2SEFER3ROMCtTLytKZGNwM3hEUzVQNWp6T294dTFtRDFxbHN1N2tzMFczbjU5UHFyR3pWTDNYVXlCb0U3K2dBdjRLaFhuUnJjSDZLcG5kTHFIQkEzOWMxNXh5dE8wbktmSFJGMzFKSUNyOHA0K0xwWTBmenNkbDNlblZpSlBuSGhSMnMzcnArNTljTzlsajVQSjgrejFlbnZVVjZ6UDhYRjk5aU9YUGtlcnpIQlBkVGRuRi9nTTdPdDRVMS9IQ2E1bjN2SENBcXAwd2pPOHk2ZUR1eERJeDVBVkwvLzR4d1hkK0FCMnpuYkx6Q0FEcU5DM3k1c2U1ZThEMFp6TDMxUy9jaHRYZDNDWHdaLzR5RStHVncveFZyQ1Y4OW1YWndIN3MvbEN1eElUVzl6UlBiUnpWVEJlWHlEYzZMU081OHpmL21lNTFWSmVkNTlqcS9YRzYvUzJ0Q2J4QmlodmhFdU91Yzk1dk9UTnl3THlQclJ6NnNSdlhNdi9IUmJoT1BGaTlyeG5GdHBSZHBuYjVVM1EydXBkZHgva3IvN3d6eXl4WGRHeFIwTzFxaEJLTzR0WWpNbnV1Qm9Gb1ZKYjcrbXZ3L2JrMU8rd0pBSS9Ma1BidlJPM3dlc3A1eHZod3JpUU94UnUzOXBRM1QvYUdpRExhcmR3anpZQndkeE5yazdVMWQycGk0VzJQMXk3ZzNNODlVSHYrbWpXamQyN3JraDZsOEZjTjhVMVBTWXZjT25DV3htQ0dYMlZnNFpjUWwvWkI1V0RIZ2lZM1VILzEzanNyRTExT0FXMVNGaCtWcDVaTVBuei9XbCttSlpLVHpXeFkvN1plVjhmMDdzeG56UUx5QjZTcFUrRGNHdFN0U1QxT3dybHhrd3JtZDhjSXRYeUVMNVZMNDhUMFVZa09sMi93ZlZFcGRZbEh0NFVuTjhhZUVESGV4d2xkcFExeTJQQlpZbEpiRXNEcXVtdHNabjYxdTlQSzZ0NDcxWWtMNTUwMTZjL2ovSUgzcnQvTDZEVzdTSkhjdHp6cTNqcU10aHJYWWhyL1AxZlZ6clV0YkdrZWRvbmJwekJlMEU2eDZjVUZuaXVrWjFtL08xZFRlby9nQkhhYS9hakR3L2RnZG5LODZuVFdYYTFtamZDY0ZUbFZzaGNBYlIvSkw3RURjRGgvb1huNWwzMXc0R3BtWVdzUTBvYXBuUkdSVXozQnNNU013ZmtYbW9kKytNdzFhaGluVlF4ZnZZNUU0c2E1Y0x1U0hmSFdHVXV2Vm96cGVtYm5QY3poOVQwOTlmejI5c2hqNWluZ25sVmczNXo2ek5Sdm5ZMS85TmRibFQ5V3hxeW5qZEZkdGMya2JWWWRUdEl0cldtekNqbnFIRGZZSEpLWHVYNkNVSFYyQUx3NDJWRmJ4YjRHQUh4eXQ4L2tXdkFjUmhjN0NENGQ1bUZYVEc0Z1FWNy9DTU9TWDI4c01OazN2V3dkN2dBN2syejUwK0ZJVjFPN24rVis5ekYyZDhuZXQyU3RaRjEvamlKMjlnN3RrQ0g1amFFZXREZmVIWjJ2RHNqa2ZVSE9OMU0wT1RLWVRiS25MV3JBSmp3cFllamhqVFp5eTV4RVJZbjRaTnZlQ0hyekNNbUR0NWtCcTZzckVFOWZ3eWRuR3ZLbkRadkhwKzlwdk5xNk9Yb2lGeTdpdlUrNGh3SlQvd3hlZWFCUFVpUHZzZ1k2Z0NTM0RlZVd1V2VybTNvVElJbksyLzJ5ZnJJRXBTSzRMZi83L2RYTmtXd01aaS9JT3J5NkFDYWFwL3dXYkxwOWhnVXRGbTFiTzVxb0MxN2MyWDI2L3Rhc2JjTlFmdHpablJ2WGZvM2xwOUhIODNhLzY3V2ZOSG1qVWorYU93L0Mwcm9IUVJzTlcrendQWEFEckxmemR1L3J0eDg5K05tLzl1M1B5ZjByZzViK2IySkU3VFlZL0d6aE9DZkxGM2MrZnJTZnhlVFJVUXNPRlRrazBUZks4R0VSNTVXTkZHaWtvQWRjZ2twM3NtRDROeThtUlVNRkp2bHVRbExjOUJCNmZkaHpMVmdhbzRqWDBZdEtCbURRRWkyby9ORURXVzdpYVYrYnZKN2s5cXNwc1R2ajMzVGhKY0tiemp4Z1VaWWRrNEs4TTIzcHlxQ1c2ZWdRblBpbVFDTGt3R2UxY2IwazdHNll2VjBjdDFFSU1BZ1ZYaUxqYVp3UUh0UjFRUVVNZzlBaVNUSkwyb2NjTXM0TDdaNFdsd0pVbDdjRmdsZ251Q0FMV1dEWG8rUnhZVjRMQUtJaWI0d0VIRkJOb1RTeHVReFgvbk9kVHZsS1F1cUpSWDhRRno0N1BoWXFFcTRpemcrS3NOcWhySnVxSncxUlNndkNIZE5zaEpzcWpabUR2YldaVlFkREp1ZzRwYkdkL0h3SW5GUGMzMjZQbWIrUEpKeFQ0ZmFESlZJd3lvRGtzQ0xvVjZzaXljbmM3UElxOHUzd3J5ZUdIaUdaRzZzUkNBQklQZ29ULzYvN1AzWlYyS0l2dSszNldmejlvdG1OWXV6MXJuSVRFRk5kVXFwMkI0dVlzaFcxUlF1aHpocnZ2ZDc0cC9EQVFxazJuMTdyMVB2VldabVFoQkRQL2hONUE5R3VZZDNpZDJuekRMSk85UkF2TmNaWWdZR2FSeE5QQ2VzK2tlZEVvNGVlKzBuZUdzOWNkM1BmUDVqL2ZaN2lRV1RPNENRY0lwRWNxc0s4YUp6M2d3M0pta2pRd3lQcHpBdVVoR3JFZ1RQMklvUGRFbC95TnNIL3ZxcUpiaDVuamVqZi91UnFzT2pjOElvY2x2ZUQwbE03K2NKcDVYNDlqU3B4RHZtdm9GbjhYbDRseGFkK2thS0hDM204Y05IRU55UDkvSi9QdVl2SDFkRDJQRmU0K1hKMTFxdlg2UFIwdGp0b3RLNWxac0dlVGV5OFNEK0p3QWdybXlxU3NJNzJrMGh5Rjc0czVwdWtzclZHTnlsdTNGdUdaRkFOajNSRjdQWllhL09IZjFQNHpSOGwyYlJNT08wclIwOU1PTlgzZGV2QUdBcGFQanM4dFAraDMvOEY3TEdOajhtKzkvM2F5QUhCbUhmYi9uQlpaK1NNZ2NsbkFlc1hQamMxclFMeFhQZTAxRzJtVGZmL09iY0kwMzYvQTBjK0hnc1BGa3lSdDAzS2dBR0lSei9nMWNzK1FzNW5uRTIrdHlGTC8rMmUvc2x1ODFRZk04N3BuUkhGY2J4NDc4c3JRTUgvSlRDcVNuNTRzVmVlRml5Y3l5d2N5b0JHaUEwUFN0bGpIeHZQL3l0emVrcmpkR1ZRMkdsNVhmbzJCWXlJMzh4TVpGM1BqemUzdys0VmgvTXBOc2FuYTc2M2NPem5DMiszM1lhV2ZPNy9jNCtPZTQxeWcydUthQXVEbXBJZFk2bDR2TTlqTGtDcWczTHpqQnk1eWxSbm8ySjZ5TWhkOGhZbk9zOFVNTllJSVBFUGp4NWtaRGZaczAwSHdodFlkVEZQd3hXMUJEZ3E1cUxLVDJmTG9ZejZabytzZGtNWDZib3ZIY2FCeFV2YUNHbGpFWllqR1ZkbW5SNjgybUMyOHdiN3hRSTdteFB3ekhzZGQ1b2FZSVRNaFVPbGxFQklIbHdWeEErSDlQUHBqTk9mSkpxSmw1OFluOGNYeHllNEhDaUhQVlFVZlp2d05qa040Z29uTVR5R3VRTHhJU0taanQvdjFOZGZsNGRPL1h0UXJIQXY0Rzc5azJFZVBGOTdSMTZYdWtCRitSU0NUVXJWdUJGMWNrN1hUYlI2ZTNXUzYwZHVKcEhvNkgzcGdRckdEdW1rRGV0OXc5TG5oSHpVSHd2UytvMFZiQmVQQjRjS3FodlpVck1sTnYvNlBYd252SnhKRXZrZG5jTEUxcVFFckE5T2pHTkl2a3dkelloTVo1NUQxQUxUOGoySlVkODc1SzlzcEZDQUpyeDJGSCtXTGkvVlJEdnNlQXhKTnl3MFJDUGxYMnNQK1NYRFB4dFBiWjVlWXV6TndVSFhMbmZhR0JaS05rbkY4UEpNNVdjMk9RS3JHQ0pZeS9HN2FocGx3TFpOY1Y1bEJ2Y0lKK0JvbjdkNDU4MlVBTmFic1J2dWNsODc0RUlGMitLSUJNK2tUMEdnRW51dmNneDlqamRTQ1lyRFNjR085Tmw2UVVCS1lOVGc2WXpkNnQ3NmYxcXVwMU4xV29jYkYxc0tMNzVUMVNEaFVpUm50WFJuaXU1NU5FcXRhenNtZEdYWEQ5SitPUTR2Y29HTThTTVNrWnRmbzlGTnV6WHpIQ3p6djd1UUZ0WlREam5CdDdBMkExdEhWUGNsT1NSYm9IM2pPOU1rWmM1TDVBMkgvcmhHMFFjc0x6aVpLVmFOd29rQ0dmWXdoQkJaUmI2ektTeGgwUkFvNEx5UmR1SHdTdWRvbE1XVTBlcWFlTlptZllEMGRVOUdzUm9nMlE0RUtFejhDMVdVRllzSllvTzg0M3RlRGc2WTB2L2JkTnEzZzlDZkZXSlhKQkVaZzdndzJwSjZRQTREVG9OY041bXhJMEtNZ1JlbUpreitMN0UrdTFhZTJ3aXJsZ2FvRDJzcHdRRVU3b1o5dUVKSDUyTkhXZEpZbFhJdlZkMVpRbTUzcEdJMUdoT05IZ1NTYlFnTWNnd2gvMTFrZXBRSjd5WGJnMkVUSFZVVXdGU0krcDRTQXhpK1g5emtmSWI2VFBFamxiTGtnQTRFbXY0eVdwWU4zTGNsWjZQaEdBSmhGYmhUNDhHTkhpdlpnSytQbE9DZEdubW9oUlhvMkc0Q25jclJVTURTNEdkbUQxbEN5QTh1Y1E2d1FqanBQVFEzanRBYW1xMzFNQ01zWjBQNTI5RUVHOXRCWlhWcTlOK205cXo2NjFacnJ5Mzc0ZTFodEhIK0ZDQUUyL1NxTTNaV3dEdWZMMU11cDYwZE5xcUN2ZkdRYVNRMnRhMFhmcE1KNUtVOCtlZnkydVgwSGNxVzZ0eFhodkd1TzY1dEJ6QnVDZEVPSmZlc2IxUkd3V0oreHZYUUNhVzc2blgvQTZndThjL2llWU11RTVoL2MwdVV3UTkvWWNRK3p2UkhPUzlEUGVvOHRnVjZyWFQ1dkRkZjg0bW5lUElCek5jaUlpUkprUVE5enUwdDJpbzBNd1hGbGl2WXdDdDRmM2FCelhjYnh4blhpN09PNm9SWHlzQmJhL1UxOFR3UGRad0wxQUloeExwcndFa1kzUjNEMk95VnBsWTdnbk5WVWZoSjdOY2hIanN4dWkwRGFXai9mM0FycSs0K3o2QnNCOXM2QTJYUzBIS0JBMlNOZnB0eFUzcHQwOG83WURtR1hTVitIWDdYZDhxTGZnODlTRWQzczc1OTluWjU0VHZNTThSaTgyd2UwUjQwZ3lyMU5zOW96MCtrUUNPL3dkSHUvdGFHbnBsOFF5dkoxbDRHdm5uejNYY1orbHRmSDlFVHdncVhFUzRlbU9Jam5oQlV5KzRQTUZxZlV4OFlwSDZ6MWxCUFhoakpwczVQODhyVm04UGw0VGNnVUNJaGVUV2xldWdVenVreVVoVC9MQjRJckVaMXRMYndXc1pwZCs1NFFZVmI4V2s3elMvUzA0a3JrMHpoY1lxMHBLMWFUSUNWbHU5UG9aNGlydllUK0hyTW9KaVVzckRQWU9JMzJsWm5yNHZBMXRZNEJqa25TdFpmcnJCQzlyNGxpV1lyY1lYcHJXWkk1T3JBUldhQUUrMTlTdEJpWCsrMTduWlRtWFcvc0NRcVpnNnBzS0ZicE5kR2FteFBuNG83L1NpSmpqUmlrWmk0c0k4MnNQSUxiSjRxdXE1SS80ZlhwNExsYkkxLzlkNmxSMHYwL3hiVFhqbldsMlRNaittQUJ1dm9NVzQrRVVrZHI5MVdlblJWZGR6RG92eTJuaFBzREVSdGxjWnYxN1puVFhqZ0V6RGlhSTU2VXJmODJRSWsxWnhUSEFqb2lMNS9kUi9vMnhUTWtvVnRCaWMxNTZjdERBZVVsZkcwaW1mQWk4RHNWMUVuTktaa0FKTVhYWmVCZjEzZWw3ZERKOWQ3US9ESU9yZnZ0cWVRTE1YQ0pkOWVFM2Z3NlQ0anpHU2pGdU5XdDVBa2NnM1FkZ2ZIamRRUjBsZEU4TjNOVUR1VzFYUFpoR0JLYTRvN2hPanJ1NC9PMWpaLzJGOEY1SW5ZWHdHTVQ1UlF3bzFtNklxR2lydWdleWNMa1FpOS92cVpKbERGcWZ5SkVwcitJcnpEOWo4L3A3UC82Nk5HYjdIY1BLOWRYR24rOWxPZkl2ak1jdmpNZXpoQVp1NHhEQkJKRVlDRitiNFJNeFZSN3I3YUhIckE2MFNmeWFqSkpScTZMaENoTWJFZW92cVJrL0dIWndYZ2tYTUhpMlFYeXR1bmRGWVowS1JuU05OQjZZNU9aSTJaZ20zMWc3SVhOMit1MlRCdHVKTFFkbkZLTFkxcTNXYy9LQjhRL2JBSkdreUFJaENOUWdzWThVV1UxdUdFU0ZIcGhJU250dmRhNTYwTUsrN2NpdEkrbjlnNWtZcTZFZkxjTUY4N25oU2xINktwck5tQ0JXbHN0MGNyVEpleFZCTmRxbmI5ajZaWS9udXJWRkNSSElHUVNPM3BhWlVSc3pVeEh5a0NEN2ZLUnZodk4wQVMvQ1RZeWNFTDE0SFJCSlducGErL1E0VHFiOEhUOFF3MTJkczVUZlErTXlsNG5KUUY2eXdPTy8vNWlsdkJlY0x4T2puWlFmY3plUHA3SGFJRlozcGpIYTBaaHRSZmsvVWI5amh2MU81bWM4YjMyZjNkWS9yN0RJSUtJUEFxUlVYTkVKTHkwQm53U0dlaERmY3h6VDZEMy9YSC9kOW5XY2gvcjBmRS94VnUrejEzQ3dldlZ0VFUzZWFlMk0xRjJnQm54d2U1Tm9jQzRiWXlMVXllcEt2QWVQejJEeUdSSEJtT3p5NjNZZE4zTVBEdFMzTnNzL2VtY2VENE5vYzZmYjduZmNMYjN1ZGhBclgvL29LT0k0a3pwT1ozTm5yN3VLNlVrTlRlUk84WDNRamNYUFc2WDdWYzU4Z0h0K244RTlzdGdLeHFvL2J5d0hzU2Q4aDd2dDl5NWZTYjJBdmFlMFgxOWh6cVFpU0FUdlQrYU1OZ2dvZHFjQTcwWHhCZnJrbjhJWm1TYzhBNzFGays1ZlBPK3I4VzdUTlVqZUwvd003NkhxN2M4SEszTjV2WDc2YjQxMnpwbHhjclRwSE1adXk1L2phaDRVR0NUZDZjMndjVnB3YzZRZ3hXb3djNzJzbVpzdjFJNXV6LzRLV0NPMjUxclA0U1FxYmsvWjJ6cmFVQkd2Mk9yZDY3Vm54QmlGTTZ0OUZBVHFTVnhGK2xMTURBWGkwZzlqdW1ObW1TQzBrK2JMYTlqN2dVZU16c09WOHAxaFhQSXhMQ29JRGxLUnI4QzZFaVg3b0hzM3EzTmJ0QVpoem5DT3BDWjJSMWt6cmpuK2Jwdmc1RDViSTF1Ymh1S2JZYkMzalhKUjBqc1lWOS9WMUpXdFh5S1BuS2QrS3JLVzl1Qkp6WjY4QjFyenpsOWZJdDVGVXhNcXlJVG5mV0RSOHc1NjdiMGdJUG9QbCtKYUxzWDB3TDZmN042ZkwxeWVJekwxU3lUNnVTTFJ2YnB6ay84ZE1RVE13YUpsOENRaENxemVpT1JSOVB3b3dOdW5lVzg0TFRINnJUai9idmRBdHEvTUxOMEszQkFSZlJqS0o2VDhlbEZEUmF3SnBMWCtVZzRYTmNScEtqN2UzL3ZkN25LbW9iMHpTOWRYRm9jSkdoK2dEYkRnd3RCbEJuUjF4SS94V0JEdHJIS2ppTG9DeU5YMEJCNitkZzlGMXR1dWl0QnhUZk9GcXVLK0VFT0Jma2VwZVdDUnprQnRJZUE2ZTJJN2RqWGZMK015UG9JZmM3Zkt6Z1NNTkp5M0F2NitIVkx6Wk44Tkx4SHBONEc1QWMxUGZkOExGOHNQSFRVZ253WE9aSVl6c00vVTFCaVdmb1hqQitBaDdLbUFLNGpFUTEyTDVjVmxwdGZHK05mKzhXdi8rTFYvVk4wL2VvUEFxdGxiWElRb0ZQS2NocTBGc2RXUnpxWXhhSHpNRkRBdk1ZM3B5UVhUWktyWFNMamxSR3h5ZG43L2w1djJWSzgzeCtsNlJ5WFl2V3M5d2lwNVEvMjVmWS96YjRVb3Rnak9Ic2VnWnpkbW5FRGhaN29nVGp0TDYzVnVxY2tPUDJzQTIrYkdWL2tmamY4STUvQUY5dUJLWTE5QkVOL1VENEd6YWN1MVRSdkx6N2VGY08wclFWOGhKekJ3REtzbS9lNWhNTjlNVHZPTk9wN096b3hEbE1GVHNaeUs3UGtvSVlhUjdTYm5nY0MxTEdKNlFvMTYrNW9hQXJkUTZ5NXR2TStYbm0vSzFnM1ZEY1Avc2x6WENSRThCK05wRWFPVjFxYXZ0UUtiR2ttVXhlNGZNK1ZvNmZsYzBXckN3dlhuTTY4REc0UFlORFpsQnJXZng1SCtITjBucnUzRWpaUjYzczdXOFR1bTEyTDVrNGFPWVBoUlU1eCtFcXByVzBZYlpMd1NYZ1RSWVNJY3YxQ05uTjRUT0d4cFg2cG1qc2ovTG11U0t1cEljYnpJYzR4K3JCNEtKblhOQ2J0VHlWcW9ZbCtPWWJjeU9sd2dqSjcyVzA0RXN6b08zT1k0OU1wTTlOS2VBalgzYmU4ZHJkM0U3L3ZKdmI3cVl4VUdzUXV4NnhqaWFaaC9DN1ZSczQrcXdWaXBVQ2VVTFdNQUdtWVRROUE4NGpuQnVORlBNUjlIeWswdlBmZEJuRi9HdVFYZXExaU50bXhQK29ubW9HQkdNWjE3K25odEdlUEUycUo5L1RsMzl4cGt6R1EvY0NqMjNNSDNEdU9XbVd0Y0U2NnNCMjNycmNqRmM3aTRmdmN6VFFDNHptZHRBeTc2ZDhLNjNKc3dGb1EvSk9JRlJUMXYwRW9VZExLSE1sdDdFcitYOHQ1OUh3eStBWk0rVTFpUGpwalVwT2JXeDc5TEg3MEt4OG5FNzBrTGpsWlMvZnpDZVFyVTZMUDk1WnhhUDhOb1VlNGZYZjhGM0NqT0VRUmR5KzJHOXRkKzZWbit0WHFXVjMyRzZ2UGo3YXEva1lrbmVjNjNIV1ZOTDlOOEEySkxOejRYR0pXL0xLbDIvTjRwcXdXWEcxelV4SWxsbnE4Ri9UeE41T1BoK1dnRlRraDB4U0cyN2cwQ1U1OUdUb2dTYW9CT05BOTUvZ3VjUjZiRlF2ZGRpdXQ2MjkwMUwySnh2Qm1xQ1l6eHBIZ2ZOV1dLOGRmYXgySXNiZFUrRnNRdkVqRlBtbDZiaEpZWjdkMk0rV1NManBaMkNhd3U0SDBiSlR5c1RJL1JOS2ErbzdVcjFIbVV5Tm1PU3JIaU5YVGo4SjZYZ0dIZWRsVC9tZVgyMFcyaUE5SFBUbkh2bmk2dDRCM0xaZ1lQbmZLbXkweDNNNGFTZUkzQm1ycFpnNnR6aXFQdkVYNk9TZkNPWnpkRTlBd2FSNTVXWmw0dHhnckIwWHNieFJYSEdQVGhMUmtWL2o1bzIvWUdKMGU3Qk82NmRqMzJqV2k4NDlnYTU4OThuSnRPYy9ERDBkcSt4UXpUS1JlSllxNkI5K0kwKzJYUGZxNVR2d0d0QXgxd0k4K3ZOeFpveVQvajJ1VzZBSis4TnNYUmxvOWh6YjV4dFROVE9EdWhqdjFlYXNLZWgwWEsxblhGT3YzejZyWWExYjI0dDJldW45aHpKM25Od2czVm95dVRtaVhDZWNDODlqb2M0VGdkOVFhK3N4MUhxVmZJUXN4djhGcVNMYjBGZWg2Z2JTbWVuZVU5RVpJTGFPT2RxYmUyWmJINFF6bE96WnFWZ0JONzRqdXAwZ3VwZFk1bHhyMXMvZDB4Rk16RVBLQWgwZlNPbGo3Wk0zMXgrdStWSzZPangzUWd3bWtBOVhrZCtFZkI4SW0xUW1vV1duV01LaG5YRW8yOEV2M3grdmRKZW5HTHA3OVQzZ2VjMTloYnE1dERWK3B0SFVqY09wWWNIY1VGNjdlMHJ6V2NaZWRvL2pnMTJMdC8vNXoyQng5cjM5ME8vTHU4eXF4WlpoNTN1N1NQZkUvSGtGOTNCVEVtNk9DQlhvTXg5VzNRdEliK0FHQ25UV044eHM4aDFEN1duakdJTGIxVldOTndhZTRpZUFZcGkrNEdqREtwdjBYK2VxalJHM1kwTmZIVWFXenFyWVRVcmx1TFVtN0dRNzJhZ3ZOS01JMkcrK2x3UHNkMVhYM3BpV2NVK0NRUVhxNGp0d0p1ZWtkdzdMNFR0aHUyaHVJS0p0a0xtK0RxZDA0VDdTMkNhUlN4dERpWEN0encwaUsxbGV3Y3NEWDFhTWxvTTF5OUxtZTZ5ZUw2aUhIZnFRWU44Uk1odmJYVTY0ZnFmWW8xeEFsU0JuM05paXo5c2hIT1MrS0RCZlZIcFVITXhzdDZmZlZycWpYM3NWSWo1cy9ObHh2VDVwMm5TemcvankxZFpZYnIvQjV3M0dVeHphL1F4ZCtKMStiZWpSWGZESUduUVhKVmNRNnRYa3JqWDBUVzM4RTBOcHpMWituUzJldHQrRjVjTnNkdXREN1dydnp0OVlteGpEd0F2TGVsVDN0TUY2RFVqK1BoOTVKamFyM0srRm5SWE80MVk1UnBaWC8vR28rY3JuTlN0dzI4anJJaWVGWkZjclgyc2NKYTFvRFhrdnJIN2Z0YUVGNTU0bTNGTWFMNGVNbmREdkI5N3o5bXI1ZlI2cncwdDZqQm5pSDE2eFBQbGJIem9UYU9lV05QOUpvMiszdlBSK0l3MUdEYTg1NjJLSzhYRUI0eUhsOXlwcVE4STM2bVpIeWN5TTlFdmFuSyswV2h6a01kdlljSE5PNUlmS1FtajlTcVNubWtRcXlZNnBPMVFJdlk3UTFPVm5QZ083cUU1K2U2cndXVWkyc0JQbzdVMXNjKzlZSml1QXQ2TFRqejRUTlRiaDhaaG1UUUhQRXpUVHozS3N6amlSdTJONTQrRGx4cTlnMzRQRGtJYlgyVStRNHl0b2o1dkcwczNZcHc3R0VaUHN3VDBaK1A0dmtQT0o3R2U0b2IwOTRKMmVOQ1c4Zm4zN2wwREVudDFOdFpGSmRBOWM2b1RoekY3c3R0L0x3Ynl4Z0FycUt2ZVpKcDRMMTNHdUI3d3VkY3RiTjVRZTkvc1hSbC8rVEJ1VWc4SENheWVyRDB5eHMxVGFmK2VwWDNkUHE4Wkc4bm1uWFEyeis0dldtcjVwNStHYjMxeS9wVUIxdHZpZHBzWlJnLzN3UHVFTTdqV3M1a0p0bm1UUHBpekh6K2IraGR4T2N2eGl6S2ZpYVY2WFhWeGZkelErRzZ0UVhHeFJGNHMyTDhkQ2F4Rzk2djFHbnM2WXQ5djR2bkVXZ1NJaWM4SEhHK1d2WXVpcldCMHZ5akg4QjNyRXJyVEoyQlJqU1ErNlhYUkhycmh4TzJtODd6OFRSMXh4cGlOM0ttWkdMVTZNcHJrWEEvY1J3VHRrL0RFTDJZdW5SMnRNWFJsTnVIWVdQc096cmFUK1FLT05ScjNibWtXRy93dWpmM3JtYTE1L0o2YysvcStaanQ0NldtMnUraWZ0MzhhL1MrK2hwOWo1Yzd2ZEU5NkZ6TFRuS0dDL0gvWDQvZzl5TWRsQ0dLMHIrZlBXdk5WT2tUUSs2OHo2bTl2VmZ4dENuTHRmSFpWUGc3Tks0cCtoMllpNU5TRS9vQ0RuZFZMT3V0MXc5ZytqclN3VFJlRDdhTVd2bjdUL0Y5M25DTTlVdmtOaWNIWG0vUTFidllET0RKenF2M1Y1Mm0waEswMUp1MkZ1eUo1MHVHVzc1Mm1ncjBYMGs4eW5CK0JFZVluOWZUT0JLK0EvRGp6RVBpMDlwUVpkNFdlZHBRM05zaTdkMHdiOXVUdFZJU1YwTnJ5a1VXZkRBeVJ2d2xQS3RYZm1hNHZVMGRIZWRjSDR5Njhhakp2Qk5yWXF3RnowWFNaNkF4NDBTK25EeDkrZzNucVY2SUp0TllFZndwdkozVEJNN3VvWGg5cDdWaFd3Y2R3TE1sNFhoUk9qOEpNMTJDdTc5OTN0bGljczJsb0ZxRG5HZCtWMSthNHBIZmNSNzFwSHV2VnBlNG5jOWpvWmFRcEQxc2xIRGVyMmI1dG42UjNCTE5qK3ExV21XSFk5ZWE5em14Tlh3MlE0M3B6ZGJRR25xTDhYbTVhRTVQYmsrSm5ORGRVODhWOG05MTNMUkJhd3B5bDFKZG9XbW9SbzVXZ3Rtci9qNFNHK2VmTlRXQkZuTEFleFppZmN6VndITi9hWVpvYStvdi96SThKdFBPWHFUWSs3cWEwWVJMZ1FTZHgzVGV4Vnc3VXRDMnhUbVZFMUtQa0pKM3VLQjZUSnl2clNIZnl1Z04zMmlhUEdsT1QzMDM5SUs2L3B0SVUyTUx2RWRUZitwN25oK1dQZzVzdzhwcW54YmprV3ZoQUFEVFZxR1gvdk40eW5WeUdoSVBGdXZPMXVZdFY5WkQvUXoveWxvL01NYnFJTEJFM0JITzQ4UEp3ZFhVMkFPY0RNZUdiTjM3dnVEN1NqdzF2RDY2ZnVCb2piUVBDQnJIZE00SldybHNuUTFCdTF3WnpoYXQ3ckRSVXVhTE1teE9mYXhFcGJ6d1FlNUdTYyt0R3U2VnhUejV1bEJSZ1Q3dkdjNjFmTzBwY280VS9KeThZNVRxN3ViZlI4TTBCbHZMbUh3Q2h5bXM1K281UWplakcyNlU2blJBREUwMHI0Ry8vMm1OaXpwNHdEdjl6M3NZd0lUbzc5M3oyNmU2b2pkcjZUbjhrZks5K3A0L0QyZ0NKZENEQi82VXQzTmk1ZVRKTGVvUEx1akhGOFpsNk9qcGpWTC8yU3A3YzVrMk5WdGZ3cjd6blBHamF4NHRndTYzNThSNjFmRXFkK0xhTE1ZSTV3N3RwaE9pRGQ1YllYdzB0Q0hldkNsLzlIa2NVZk5MYmM3bVR6Mkx5SFZ2dWVQdG1Pa1JDcnBXVENQeUR0ZnhPV3VOZTJEVWplUFozODJ5bm02TUIyd2JURGVQK3FYUVdyRlpPYTZwSHNPNnZRRmdiQXR4OHltR3BOenI0NUhZUjBNdnJxWWVMVTFkT1ZvRjN2eGRuenpGZDhJcGNMZUlOanpSQ2NkNUV2VnRKTGxTT3ZaclIxTXI0UFNBUHdoY056ZFdaRWUrU0pSSGN1cHJYdXcwM2VveFRhRS9ZS2EzRUgyRUQ0M0RISHgxMG55Qit1eGt0R3dPcG43WkUwNFc5K1BodkNLM1FxK29KbWFzRXBaMVNPLzFLVDVJZEx5Zms3czlHQmVrOFlUb2Y4US9FL2trR1QzTDNzQUg3MnNObGVGQkk2K2pORTJEOTFNQkEvTHhqTDJ0bWdjSTEwS3M3Z05JOGFWY1c3MTl0R2JTM3RaYndiRERzQ3lTaUdWSlBGMDZtTWFnTmZ5RUoybGRMRWpWdW1rbGIrQ2U0cnZOY2ROcERqYmxkWkY2L2Z2RlBWK04xUTEyak5TY3QzZnZJek1QTTl5RkZlSDVBcFpMdXdRVzU4WUpmYlQ4bUZyMDdBQmVJK0MxUUsrTjFYTEdrdFBMcmROZmNUVE1NdHhqSVRlRDFzY3FqL21DMXRQY0pqbzR1aHJqZlltTnFZZ3pZUHdvVWZ1UWVWV3lubmsreDI4UTRIa202TlBHYmhOMFJOZU8zRnJiK2lYNHpKem5lcExWODdBWjA1cmt1by9YMm9tcFRpYWJOK0t6QTBZcC8zbTUzaWJGN2Z3MW5QN3FuT2p4eVRFVW9qUFJMZU9RLzBSdU5zRS9mdmwzNHVWNnhqaXd1b1BxV3RRcVNpeDkydm1ZS1h2cXcwVFdsajdkT0pCekV2OXJwa1BLOVNHMXdkNlJ4ejlFbi9GaHZzNEs5emtqR2pidDQxQnVuVHpBQmVGOHlmTTlEVFZOWTRQM3UxeFBiZHVZQms2aFAzSzFmS3BNRDZSb25JdCtWazhyT3FzRjdBbGM1NHovWUhmNmJSRXJlMU1mQkU2SDdIRmVSems0elhHai96WTVBd2JYR1BobWN4b0kzTmpFZ3p6dmxvZWMrb1ZjQXNEdlhJMzF0UWVJZ0V1RVB1RzFmeUhEL0F4MWptWDQ1Nmh6VHI3MXBDeC91ZU5TbjBTRm52K1RMLzBlNEYzZXI3MHRyejZYekczcUJTcm1SUXdmOEcybC9QT1B5ZTUvZnZ0Ly8vVi9mOXZhNGNkdi8vMmIrOFBiLzc3LytIRmF1Ui9wUC82UjJCL2J3NDlqK0kvVjd2OHM3Y1BIMlk3My80anRNUGp0djM3ejdJUDkyMy8vTnB3MURwMVFQZHNvalRiN21ucTJkY2pxajNDeWIwZEhPL0VUVUFSb21wZE9TQlRNK2wycVJvWFNPNTVxQ0pRVHlDa2RwU01LcDBGV2JZQS9YWmExZTdCa2RCeUdnRDVZZVhxd3R6UVVrKzhXN3JGbm5vZnJmakpjdjc0emxiZHZLMlZyR3RQQWs5V1dHN2VFVmR6Nll1b0lSeGlTTTJ0RnpqbUN5QVJtS0dSUzZBeHVITG0vdjF1eUxpbWIxYWFNVHhRY0FZblphd1BjSS9DemVEcU5ualEyVm56VjA4OHZrZHVjRG0yOXRmbTJVbnJzdnVkYWtMQ28xOVV1a2h1cSs4eHowVlh1eXNIUmFxSzlhZlMvQ0RzS0hvdkVsTnV3YWtWR0MxUjZlUmJBVmlkMElDZ1N0dVU3cWhKRFJHa00za2kybWE3aTRVejUwNVhieHdWK2QyKzc1WERMRVA2dFRNWVBWVUMrby9QM01uWmt3ZjAvWitjcStJNnJhalMvN3VUcTg1d3NvN0cwdCtPVEV5ZytvUDA2TFlhRU8vSmQ2YzQ5M3lCN3F0NTNLQVdlcGhLSHZUQlZhd1dHaFRGdW1McVVJbHdvUzYzZnpkd0RldzdvbE5LZGhOMlhQTkxWUFk0c21aTzFLNDkzbGk3NTZZNEw3T1hqQkNrRHRCN1BUZGtQSEwyYk9VbHVxOGw4RGpHRS93aWZRUFB1WlN6TXIwelVYRmpCMGJKN1NnWDE3L3VxMmwxMU1rdXZBMjZ0T0d1N1lidUQ0dlY0Yld2b1lNNVlsellnS3MzZ3JveU9YT1dFSzI3U0xQTnVSRWpVeUlGMW5ySlJjSVNNUDJ2UUNIWHJoTUVYb2dSSDNrSEd1WUVwMEJCa0MxSFlvOGpjSVZFM2U3L3ZPTExCVWZTZkJGbU9qaVF5OTQ0NEc3QTZGTlZqM084K3pIVlM2WGRDNi9TTnVSc2x1OU5ROWlLdjAvcnhyVGM2MnZyWGt5bTNENDZCanJZeGJRMWxzdi9hK2tBaXF0anRqV1ZZZ2ROcEo3YnVIbWlrMXNEMzR4bURZQ2lyWjNzbWtiRUFWRGJPU0ZvSHF6Tk9WUW52T0NRVVI0OUUyZkUya3F1YW1TcXdsNUlNcU11L2d5dmVaT1pCaWhwZmJOQWNkVVExUllhVVlYTWp5NlM0RzYycDFHbHJDMnFCNExSbkVaVlZVQlczdG9PVHc3S3QxUFdMcXhUWU9yQTlFMDhmSElockxWY1doMnJmM2Uvc2pzbFpTaUlueVlWT1R3NUtwQnNjNGZjTGthVEttTHFhSEszdzY1ZSs1amU4bnBKOFczMDlXWExRR0liN0Z6ZHVSVTdjWGp1eWRQRHdHZC9ibkdqbUhwbGJoQ09hWkNoUEF5OUUrMkZ6SEZteFJOMElwNEhabkVwdXVEaVpoaElOZFR6ZkxFQW40Yk5vR0VxYmZwTWc1NGM2UGkvdnFOV1hSTHNDcytWTDd0L21WSlVBelgrbkFwMi9Sd1p6NkFRSzZBakxHQVBMTThQNjBMckxLWTRURE0rL1Z4MHJyNEF6NTVzQW4xMG5Sd3ZXUlFoSTZ1NzJwZCtsNnNDVEp6ajBkTk9NWjZHMTk3WStidUc5M2RVdWdKck1vSUZTZFpxSXVHYmplMmRkSW9hNkJJV05FOTUvblNaaExHUzZmQ3ZGc0kzcExsVXhQbE5Icmt0Z3BraVQwaTRhZGRnOU8rQ3FTOTFvQUpFMVlxcnluUG5uNUZVdWk3dUtoN0p4SHM2VUdXR2l2cncvbk1FSkdlZWlOOEJaNUxyUXdmSk9sMXVZUTdIVGhMVklxc05hZTIvMVJrdFRiN1hFNzhtK3I1UWRscCtKZXBRSlFzZERkQmZHYTV4VWpIbDMydE8rTHExUTNidTV6TmxxakhQdURsQmRWWEtjT3NxT1QwNW9SVllUeFdrSExGWG12NmRJNnNaY2dhaEFkY2s3NG5sc0VUYzA2bzVENXArSVZIbU9XaGRWdDdqS0ZDc2hSRGtyRCtXcjZvVG83QUNMYzNUanhGYldJWERqMThzUUZBeGVZOHJJbWxuNkZNOEJmSjd1S1h1cmhQVlpUekhIMGRVWFc1Y2taNzViZnB0djNrdllQNUZqb01PMzFldWxTc1dyc05JdTVnMzF1dXpnY0hUSFVacm5vc0JhdzNuY2pEbUdwNHFnam14V1VYN202clREbGZKR0dOSVEvMFEwdHRtYnZOSzFxSUc0dUhLU0xXUWQzbEdCQ3dxWkk1c25PWFRnV0QwR1ZIYnlaQmZNcm5EdG1EakRXOGFBc01QMVZxb0dUWlQ4T1dyMEVXUUMyWStKRXhTTkdRSDVnK2NHWXhNT1Y4ckFLMEVHMGtvYmM0RS9VcGVBSzZmVFNsMjhZb1pKRG9PRXh0K3hGeTV3L0VpWVdpdUpNUDk2bzJ3bDdPZWdIZ1NWdFBiZWc3VUhIZStsUzFTditINDZYQkcySTg0M1RRUHR5OFlXeC9tamhSZlZXVE9qdWZuK0pQYi96VmpqZVdGRFBGeWt1bkhYMmV6Z1FjNUtXSjJ1SEh3aDNWQmEwWDVibkVkZEtZSTUrZFk5VCtWTkdicVV1Skp4cHptMVljcCs0TWJMclJIc0wzaTk2d2t3eWY1OFYvZEhBKzJaZy9MdmVrUHFJVldLdnNlVDdmdWtvTnF1dFdOODd4UDU0cnZOVVYza042M0VvamRBWmNUcEdTZm04aHhOQ1NyOFBOYkduK1B2L0U5eGc0VjZSNmxhd2UwNXByTy9FOWxINldlY0FTL1dDdmRFbVhlNU5JMVI4Ung2YzQrajFjdGxOSHNCVlErYnFrQVN0NjB4Y1N1WUtiR250NDVFRlNTRGV2eGg2ZWlNOTJpSTZ6aGFzbzZyOWVodjc1SXVJanpjSmxyYmdJQit2WXpqRjRtc1ZUYUdHWmRydjRJYVpHenBWdlR4Q1RkMXVyNS9aTmQzQUoyVFAyYjVhN3RLQjlDOWgwU29uaHVKYUlHVStYRWJqM0dWQ3FqMThlK2NMSzFDWjMrcW5xT3h6bnh3SkxsRWdTdGNWZVdIS29vUGxaaDF5dGxwamh0V2N4QzRVZ0VUNE03WVpmN3VpbG0zNEU2cFk0RlJ4OW1HSnh6ZkZEc1FwVDBQSE9jVU1rdCtxUnYvQkhYajRpNytjSFkxYi80bGJzUFVDVVNmSE4xc2pBY3hydHRFWjBCalFnMktxWUxnZFppblhKbm40TXUvSndMWDJLelRNRWZHRHJlOHExdkZ4ZmYyM2hjRTVVcjJDcWp0M25GS0pqVmxZQm0rMW5INHBiV1NEbkdCelhtK20zdXA0SVFyUEg4V2VValA1eHNYWmFwd2t1dmtsT2Z1eTc2SE9QeSs1anhmaThjZE4vZGVvSnh4Snk2azZDSTBaNm9adGxBbllxcEwxL1hldEFiNlVMM1haKzZ4VDNGWDc5STZyVTdSWGMzQjVsNmVuMEhwUWwyc3hXdUVLWE9SdUUrUW1KaXg1QkVlNnhaK243U1dDbWlOTkg4WVErME9rRmZHNjFGd3ZzeG5lQnZFcVFMUVg3QnVSYlFhYWxIM1BIeFBwTi9SVVJJSEVKM2oyRFJ3anNMN0l2aTdmL1ExOWZqeDZYT2pvc3A3THZ0Y1BadjZJSElBdlllWUF5Q3A1ZkQ4ZnlDNkI5RmFLYWtCbGRUYUFDMUp6Z000WnpjVXhRUjdJSEVOWks1ZmYxODNvbC9zb2Vld2grck96WG5hTHhFZGtxL3I0R0l0aXprUGdJSUFyWTFYY1R1THJUSUZ5SXJ6TDlkUlYzUnVteW1ScFVHdk42UnJUdWozcDdYVWRMLzJrbXJ1aWloeG9hZjBzcHpjY2RVVGtNWnd2aEcyblRSampLRXk5YVJhckpoL1l5VnpUdzgyLzBrSzVwVVpJblgyeE9iZ2JHdnE4U2ZVcnBuTExYVlFTOWM3c0wxQVZWT05IVHdIVjR6MVNsMEpOVlcyWmtxTDlmSE1jQ0c0NUNuZ2xrQlJseVFQREVINTg0ampCK2hmejg0VTJROTlZWmtvMW4wdGRyc2h6eW5odGZwci8vaTFmL3phUDZydEgyNkl3dHJPWVZCZlphd0xuR3NPTmtORDhkM3R0TlhYZ05YdWUxbzdIalJIUzdNSlRBK1l2d3ovTzZ5aUlQV1QxUnpxcUxNTFRxK0Y3L3NhSjF2ZDhibFdIK2V1TzdCbERBTG84WVB5c1pMME5lU2I4aExlTC91WnlGb1ExR2pqTXZXRk5IN0U3MzJhWE9kL2dvSTIzdk1rVjY0MjloV1lrcjR0bytPOGFkVlc4eW85MzFUaDJxc3MwMFBNQ1hBTWUrTnl6RjF1SWwvTU0ybE9SWHFINElxTzh5dVhZMUR3dGFBK28zRUZ4NldwV3cxd241b3BPN3pQbDU1dm1oZWIrcFQySG5tdWV3U0h0MVdLcDZMWTBhVVRvb2d5akV0aWQzeXRWbERtOUZIS09Lay9uOHZkQWNUZmU0SjZRRFUzUCtJQVdibkcwdVVPcENtR1NmWWplTWYwV2l4L3N2UVdNTUZyc2hiQjdkYlNwOGdsbUl5VHU1MG1wSFpCbEFVQmQ1dno5MVhQZk02NHFwbG5wMDZ6dVRWK2hlQThyZUJKQ2hBYlQwZEtYZFdxS1hHd0ZlcDBWdVJ1d1FGMGJXdG80K240dmFTT0JxREVGWDZGZnBrcG84U1ZMYWxNWFltOWI2YjY2TWlYdmRQMC9wVXVvV0dPaTJ4Tk5Sa3lWZ3VvRTFxQkc2b3JSME1LM2ZzcGRwbm1CTTNKa21HWWlZcGdCVGNnc2hldGNXNkJjd2JPRXYwWHV2Z1N4dzNSSGZaU2U4N043MTJEakpub1dyRUgvQ0RwU2FSenJjUGRVY3ZVNENNbkRCSmIreGM2OTNKTStxUzJNZ3Y5TzJGZFhuejhmNllrbnFwUnEwY25iRGRvUFVua1VoSE9BbDE3UTROZnMxeEZIeFFOZ2pWaEFmSjlITlFMdU9wcDV4bktCZVZPUDBOd2x5ZjdaQW51dFFCZnBheVlzMnlOOHl2Q1o1QVR1bGszOFp4YVA4TStNZHhoR2ViYWxUaytNZkJDRkgvTWxJTWpUejk5WHBYbmo5YzRqYjQwS2xST3o2cTRwejFaM3huT1dqOFJpMWlORVYyVUoxYUthNjc2RE5YbngxVi9JMXNMNWprZlowTmZZVlJKYkRsTkNoalJFU2lmZy92RlpWOVdDeTZOUTZ0eXh3U3VESCsrWGdEOVBCRUxpT2VqRjZJamNlYWdYSUVRK2VENERQMVl6aGZqWXdGNFM1WVhoWFRmQlNjazRHdmVVN1ZnY1R5NHFPQXhMdGxIMTB3cGcvUlRKMDl4bVRMekhHVHJPNFoyUEwyMWNUUzBtY2crM2tlTE1XRFpIcU1QcnNSeWVaM0gxWUpqcVRKUUxWZEF3V2t0ZWNnbGxUblpDdWRaUzNMMEFYNjNvTFF0cUFmd09tR1pHbU5XYVV4dDBIenRaZzBPTzhvRzd5Tm1jN3IvSUhVVEh4UnRlbmlQb1dlUUhEVHFPc3lNa3Y0elhXUFdvcHRzL1hwczFzVTVyVWQ1SnpjODdCMVozWEFzMFJhQm91dVZVM1NabTBlTitnM1VsUTlWbkxVZXFUZm04eDZmY3UxeVRzSW5yMDBkVzc5VVVuS3QwVGV1NnRyQStkMTVlSmc3THJQbGRWMmhUdi9FdWkxM1k3K3paejZ6NS80MEo4RnVvVXNnelcreXJxWk9zNTg1TzZzNUVVNldwdXo3VGxpV1IvKzluUFJxdlpNcXZaQmFMa0NaY2EvdHpyWEl4ano0Zlo0OHVSVlluVE5WcFo3U2Z3OFNjRE9qSEJSTFF3M0xHQnhzdmVWWGNEeXY2Y1NxYmo2cWpsRWxSY1BLN21XUE84WSs5WjF5bk02MzZudHJEZFhRU3IydEJuRUxvNDc3UmI5WDB0YzZYTTNSSWhjZDh1Ny9BbWViaklwYVh2eFgya2UraC9FU1hPQXliblpUd21QdWpXaC9vSDNFT1FaZ2Fab1QwWW1MdWg0V2Nxb1NtcnVrK2haZGRUSURuakhUTDhoZkQ5Vjd3N2xPU0QvRkJURHZ2Qkx5Q09KWXpoeGFiNXpMc281K2dKVWxtZ3ZnL090eVZia003N3hjUFZVbFdOdU0wMTNQSTg2eEVJL2lYQXJGRG5IMnlEb0JDdTdxL1k0eXNKakRab3J0cGZ5M00rR2dRMjh0MWFYd3lEa3IxaERCZGRnS2c4RFJ4UE9TS0ZwQy9iRkhWR2hMSGRwcTExVHI1bGhsQ3AyZm5DODNhcDYrNU9qcWticmdFeVZlMGJFMjZ4WXB1RU9ySzNEK0pPTmIxeFdTT0JVVHAwZmc0RGdyQlZ5VlBtWjhMeTQ3SDI5NFJ1UEVmSG5pV1hVeXQwU2J4T3A2Z1JOQ2ZoVDlMRGZQWFBkVlVYdUZLVG9XdWNEZTRKSDVPaWQxVzNBbUdRQ2V0ZDlEWjBkK0tWL0xYWXU0NlhNSDFqT281R2UxbWpKalJIU1FtaWgyUTNUMHRFdXIvOWJGK2ZmS1kvY202RWhsemhYcDhHTE1XbmxqRDlmOU5qdmZlejRTaHhua1hJRDRkbEk2RDV1Z2x3RUttZVJNRVhqQzdFeTVkakVQTWx6WDZ2dEZ1WnNYck0vZ3lIajRvNHJPeXVYOGVoSWZtY2I0a1ZwVmNYMHdHeXVtM09ndDZHQ2QzYkM5ZFVQMTRJQ08xeWpycklYSEpKeEdwcXhTNVhTS3U2RFhZcHlOSzlmaHJSdnpNMDA0OXlyTVkxV0pIWGtxbVRLS3FRb3M0UE5zM1lyTStOcWhQVGlEVGdCb0VrMERDKy9ib0ZTUDU4bFUxSktpZUg0cE1QVlc1SVJla3VYTEVBZjBZYm56RE5ST3I1WFBCY2ZibUk1REFyeDVjSTN2THEwbTh2SGU2MmtJM3hNKzV5cWR6WUxEWFdKcmJRbk94WENCMzFuR1liT3FNM2k2cHpQSGQ5amJDVjhlZXZ2Z05GNXpUKytlUjFYY216Y0NMN3hrcnJyRXhTM0crN0lSTU5mTXlIdFhNdzZhZnd6Zkl1ODl5SDVXeWorcnE3TE9WQ2xydTVzemJiK3NveGJiUTRjZEVydmgvUXIxQmhMZXI2ZEVNMmJmVjlHUk92bVh2WXZBMmFKRDJiME5aNjhyOGgzbERyUDlEWEhFN1pkZU0zWE1mVHFlcHZaWVEreEdzTDJaR1BWYUYwd2haK1JLQ1IzNTY5RXlmQitVaVdldHRTTTNUcUxEYzIyWC9ibFp3Mkg1WlZmUllYWm5kSzc2ZUZ5WnRmR25jSTNvZTd6NWN4aHZmbi92WERrMm8vMGg2K0RjOHQ1WG05K3pqcldONkdscnBrS2ZtTlFnYzJwdlJmbDJHdk9XNWRwSkVWOWpPT05PMFVXL0EzT3hWSjI0U01tL0twYTF0enpZVGJTeWpNSFJBaDBtQ1RCOVExM3kzWTcwd3pLQ3BLRG5YbkNmdVM2M2JFMGV6THZZRE9MOFdxTy9lbko3UkZjVFl0ZWV0N1AxQytock9IcXc1WEd2Tmo2NXBQL0s5TFBnUEtVNHd2Y0tycXdFUDA2Y01mTnJxZFdWenBsYmFFMHNrZUF5bWpwUUVCMUcwSUlZbnkwZFl1Ynp4eUw5M1l5YXMxYnFOTVBPakhPSjgwUkZSZi9hZWs5cnhtdXZpYkZPK2ZETWVaWEVoMitPMXBhc2Jndm5xYktGbEY2L085NTd4aGd3cEo3c240QWZvRXVGNjF1b0RVZjR2ZlI3eXRhUXA1Smp2RDRITTYyVjRPNXZuM2N3N1Z4eEtTaUhHYmp6T0ticTNOVzJJbmprYm5ReXQ2TW4zWHUxdXNRZE44bTBscEJpWjN5UE9FQUI3OWNLMWNqcG9maFpibXJGemhGNVdDdmlZQXMxcHU1NForbmpIeEQzZHBTNXA3WFBya2FjYVNkNHplak1wZGFMUEcyOEk3b3A3YmhrelduRkx0ZDF6OEp4OUlBejJkeE9leFppZmV4TW5YaFhsdTc1MVhYbG5vN0h2SFUrWE5kMTI3MXhzeFgyVWRHaGx1dnE0SnpxYU9sakdLT1NkOGpjeWRoK3U3ZDBkWlBSTFpaQnk3R2lRMnIxT2UxUlY5bWE3M3RCM1NGTEhCb0hnU21qeUF0UnhyRzJHSTljaThjQm1MWUtEbVEvajZkY0k2ZWg4U0RUZGFqaU1GdUJ0OHl1bXpyK1BkdFZ0WlN6Vk1DVEVmb0ZEVnNMWXFzam5VMWowQUNjRE1lR2VBblV4WnJUa3pNVGRaL1BsWGhxUDk4RjhDR3NSS1c4OEVIdVJrblByUkx1bGNkSytWbzF3U2IzWjlTWlBmL241QndwK1BtTnUzZis3MUxIN05mSGNaamllcTZlSTl3NHRSYnJkSkFZV25DNC9yVEdSUTA4NEwzKzV6ME00RGpBc1IycjcyU2VoZXEwWDYrbEovRkh5dmZxTzlyQStHOEVkMStJdWNIMWxOU0JLenRiVm5BTHI3bzNIL3FhdW5HYVNxTkVjNkthTzNqMThXT2FzV2kybUR6SnpiQTZYdVZPWEp2QkdJRzJVTk03V2pyc3JUQStsajRCN0pIQUgzMGVSN1J1L1Bhenp5SnkzUnZ1T05WV0NzVHp1YStPQTdNNUlCcUoxMXpINTZ3MXJyOVpONDVuZjhkL3BnOVNIV0xEajl3bTRTd3dyVmJ1ZWxjMXJxa2V3MVowN0dZWWtuS2QwVWRpSDh2d3o2YmVJZzZVOHdjYytic1pOMXVpMzkwY05HaWUxTENwQmgvb3VmS3hKenBmVmZDYnBnNWN0MFIwQndZdDkrYmc1TlZ3YnpYRDlnblAyVEpPTW1qUFBqSU9LdEgwVFhNbTh2K01sbzBzK1lETEJ4NFMwd0pPZlRlR3o0MmxxbUpaRC9SZW42TEJUTWY3T2JuYmczSEJsVHQ5MXJObmxlR1RpT2ZyMGczVkk4WGFsS3p4b05IdmVYN2FUd1VNU0d2NEYzR0pCVDNXeWg0RURGL0tZaUJIYmdWRC9SSTU0V0xQc0N4RFE4Q3k5TWFTbzB1K3U5MlUrU1VVdk1lNldKQm5PNkYrU3FlMW9IK2ZvK0Y2Z3gwak5XZjN2bk90T0E4ejNBWEs4OTJabE92Q3VIRmlIeTEzNzFSRjUxdmdOUVlXMVd0TFhVM1IzdnVzRm14Rm5WZW9qMVdmcHhOYVQyTk95TkZIV2xzUmNBYXQ1STcySWZQSllEM3pmRTU2aUVLVzIxZ3p5bVVHTE1iNDVJVGp5TkVXbjVuenNWVTNEMU9aMDJ5cSszaXRuY2k1eTZ6MmxIbDJ3Q2psUHkvMUVyRW9idWN2NHZSWDN1ZE51WDF3TmFJelVjb2gvNG5jYktqSFB1T1ovanBlcnVUS2FEUFpiaXE3UFNQcVhrdTlJTm5hOGkxdGVvS2NVMjl0VXBkanhQVWh6ZkJ5TXVVOTA5M0M4M1pmVUdObkd1dlU1ZmJsNUlUdEJ2UlljTDdFL2Fud2Z0ZklXMnNSOU9nSzVtRkZIbXlKSGtqUk9PZkdVQWU2dDc5WHZFNHRyNFFycmR1R3dJdk8rQ1JNdTYxNVg3djRab2oybEMvYTZHdlNDY2VYNDdkWHdPdTZvYnJHZVZuS294MDNjRTdvM3NRZkZOT0hZd01OTlc3clpreW5XR0g2dlFLR0VUU2ZyM3dXRGhRZnREOXduSU94UHcvZlJpOS9vQ3pYZVJCdm1CTXRpUlhlZGt1dk41QlliMFR3NExqNkhLMVN6eEl4aCtKWWdpLzkzcUhkV2Y1UFhlZmE4R01WclBZZjlnL1hYMjMzQjN1TGYrRS8yc1gyWU9uQjNqYkdBZDNkVTVlbnY1MnJyUlRZK2lWeVpRUTdhT29xdGJqbmNqdk9QRmMzZmE0YzE5djhjYmpyZ3B1OUZ6dHpMNzljY1grNTRqN2lpcHM3djVsTGJuWk9NNy92SzNiSkw2ZmNYMDY1djV4eWZ6bmwvZ2M3NVJLWHRMZmQ4cVBaZUsvVjdVU2treW1nT3dKWEJwWnFoclZTMm9HcjBPa2t6T1pKNVF5dGlQVTBJZGU2VWxSQ0w3WXhKa3lRdTUyZEZPMHVka1BCNVRGMUFzU1oyWjR5TUs3T2wvUHQ5eEExMVNMV0wxVlpmYUZPdWkxUWFjTFppY1hWallQR0w3V212MWl0cWE0S1phSFRCMWMyQ3h5aTNKZGNxUjVTcFRrbG9VcW1VT1cwOVpia05GSFNWejFsM3VGVkVHQXU5cnZjdFdycmhLRFVSeFQvNmJ5bkRpQnBweEhtMCtMWTc3YVBUa0hGNzc0ekZIZUplY3BjeEdPSHo2NHFiTWM3ZTFOQU9vOHNCc0t4MFFqMjkwbUEzbVlOdENDSW4reG5RMGxSVUhkNTdIZEJuYmVrYTZIR3B1eEhYc2pqU0ticWMzSzNHeGhuMjVqcys3M3hLVk1CMHNhK3MxSVNtekNwSXE5VHg4VnVjUms5cGVON0Y1R1BZNjNJdXM2Snk1a0tPRytUWE1xd012V1hwWnVNbGdnTlJ2MmVGM25hRW8vTnl0UEhQeXlEelRtaXhNWFV0bUNmMEphUHUxQnV5WHNFdHNpbWU5Q0I4U0hoUGVZUHZPZE1acEpOOXAzZGJpanREOFBnYXp2NytUNTZYMzM5ZmRCeG8zeDBEVHBhMUVHblpwZGNkY0xwMlpHRG82akVDZU9Ub2ovbm96ak5PK283TlN1S282dGZRQUV3cWVWa0tZM20vYis1Z3ltZUt6ZytlNFZxcDkyYk50eWVPTDk4WU51YXpVRkFFZXErMDRQS2FHblgyWndwRjA5SDhjZmtjV2RFZWorL3cveVRXcS9mNDlHcHJ6Wit2SGZhanJGNS9iMGZLOEJHS3B4YnZVSGdrWHN2Nzg3U09RR01MRzFTRjlYU1lEa01PUmY4a3hjcm9XbjB5VmttSXRiMEFTQlNUQm1QLzRCMnVxQ3JVc29peFh1ZnBha3ROMzdkV1ozTnZ0L3pBa3MvSlAyTzMzd25ETFVEbkYyOTBmSmRhOVJ5M0IzLzNmZS9Ld2QyTWc3bnBTZWp3RzZTaXIyanQ0K2U1aWZEVHVyS1c0cmVlQnVkcmM1NSthM253alhHWWVOcHJyMjZQRzA2cUpGV2p1OGlPWERPUDRWcmxwekZQSThZZFY2VGZtZTNmRis5L2xuVDBaZkhQU3pITlp1RGs3TUM1ak9PTzZnaUlUbGZyQkNVclprTDlSN25kU1Y3SmtMZFd2dmtaYlJlL3UyZG5tdU5VVlhuM3M1cjVmZDRwNnZoZTlwNFp4bWozVUJxT2NQWjd2ZGhwKzBQalVnWklocnZ4OHZsdTdRL3ZLKy83b2VaODd2eDQ5M1lONHJjWmZzZC9EM2oyREttM3g1dzdpOVZGR0JxdW5QU0xXTEs2WDZLeUJOZFpJVGZJYXBQR1JjZFcwWXRmRTRqYWZ6SFpERittNkx4M0dnY1ZCMjFCMVBLRXB3Z2IyNUlZM1VpRFZTa3RwVkpZNnd1cFBFZnN3YXk4bXRvR1ljdUhsTTV2UTI5M2tDZE5vTHY4eFZsSXNyZG85a2NOSVlyNVl1cEw1Wk9pTURCeDlIYkcxdTNJcDRIODJkOCtWK1REMTdsSExtLzU0cno0bE5xdnhuMlpPV2F4dVNLZFludkJmbzlvS1REbUtPRTRjcWNScWdhVVpRcTNrTDlQc2xuZ2xWR0R4MXN2UlU1QmpwOFc3MmVQNE13SXVPUlU5Y3FIQXY0Rzd4bi83QklMbmF3ZFkrcnRSQ0dxUkRieklTNmRZaWFWVkdtYzdtMS81Z0pyc21ObE4zSm5XcDdvd0tsWHo0T0swZHVnN1BtZmZZQlF3VzBKbzU4aWN4bUFTS0J4NE5LbDdpTExKNkJ5S0xYQ2s1T3dGeS91TE5wa2xYUVlya3R5WU96VG1MOFBZQnJneFBqUGFoTlVLelpNVjhpc2xmT2lMTFR5NTY2dCtBeGt0bWVsSiticFk0cE9QWWt6dDhMaHI1b09FMGxZWWhqcnZDaTV5SWxDdGxadzFuSk9IY2EzREh0RTZpbmpURCtzZE9jTW9YM3l1dGlLc3doTjJ3M0dMTVF4L3lPeHAxSjB1OVpaZDVYNmh5VXJ3amVwSDBpZWcyMnRzNUxEM0tNTTNmNUo0ejU2UW52VFU0dm55RlNDVjBzMUt1cU0zUEVHbGNHcWU3bk1CRWxaenRhV3ZvbHNReHZaejNCdVNWelpzenJza2svR1ljVXZrZWFzd211ZFpheFdYckdJUG9WSS95OHM1KzdYYjlWUngwejkxcWlPR1pGVmhQRmx1Qm9mZVVhQmUrT29SWGRtQ002My9QemR1L29OQWVnU09pc0tKdVV4cWFpcXh0Z0lUN3R5Q3hnUVdxNlk2WTlmSlFJS09GTTNnM01DUzFZbThib2dYcmE2MlVJNTlkclRIczRNMHVmNHJncHRneDhCbzVKcnJhcW8xb3hpc3Z5VGFhNDltMitLVnhQUXJ4MWVaSVN4dkdCL0FseUxxZ0x3WG5Ma2NVY3J3UTlzWkE3aTF5clExUmhTREVXV3pKY0tXL2dPa29VTmlQYXE5NmJSS1gvcGg5WHE2YjA5bHJJTEFLVkMyT0FuL2tEYXN4Qm9hTFI1amxLRitBRUZZUEsydlBkWTlOcng1QVBIQ3hqc0NYOW9SYVBqYWxiTk85M2dxdDVPRG00bWhwN3ZZM1k3OXk2c2JMR3NiQWpneXNrUlJFdTlreDFXbEEwQkpZcW5odE1WUTZjT01vVUNRMlVlTlFSbmF2N3JjRGRiME5xbXVxKzJHV2lPdXZtWG8yRzRpbGlMMXdjUEwxRmxWOGxWay81MHU5Tlk2OEFPUzJnTHV1ZC9lenZaaUw3aHJHZENDdktoWGhhVUlPa0RBZGVpeXM3KzQzUmNyVHdhdFZoaTlYQS9oNzFNR0NmemRJYWEvOXRjUjUxcFFqbTVGdjNQSlUzVDZ1aHZxdjdvNEgydEthMStWMXZTRDJrU3RIM3VMaCt4Vmg4a3dxTXhEdDFVcnpYNFpqZ3pkSFV4STNUTTA3RVpuSG5FbUNyVGdNclZDV25OMkVzeURwMTBIZzhIOVhiSzdrQ1hPT1l4bktSRU5lVnFCbFdaN0hLbFp3WWJzK3hZdGVidEVjbllsZXExMC9mM09ObzlYSVp6VjZXTTNEbUpUa1J6b01KdS82OE5HZEs3T210SThHY1pQS1JINVlPenBRUnhIV2NkVmNuM2k2T08rcW9WSHgwcEI4ZXpwdkNWdUJwS0JrYWx1OW93Y2FrTEtKaTFtMURaTnF4L1J4VWwxUDg3Z3U0NjluZ0Z2eDZHY2N2RWxtcmJBeXBNN25XbG5CY1dzN2VWV0pMdDZLUDE4ZjdlM1I5LzhpdTcrQ2ZvODQ1S2FwTlY4c0IycHNpTmhkZHAxOUsyZEwxYWp0RUpZRXFYOVByTHQremJybkpuVGtmRFRzc0ozamQ0WGxNR2Q0SnFGQlMvSjhqWUxOcHIwOVFWQ0YvUngxL0FnZlBmN3lmNG12bng2YlhjZC9HZ2JnZjhJQzB4Z24xdjMyL2g0Nk9odkErQ0o5UFNhMlBPYjQrV3U4NXNMd3JYL21rVU9HaGd0cE9wWnJRK1I1THNqb3JUbVF5cHFwVUpFOVMxMmtleVptbE9BOU12N09qQktZKzNoV29SWUt5UDl2ZmJMMEZjOG1WOHgwdnE2cFNWMUdqcnBUcjhCNzI0aW40d1VYS0lneHQvYkxuN0VMT0pBUVZadUpnSzZ3MXNiOU84YksrczBvWmJFdzFraWhCdGs1OURZVVd3ZWY2MW5aS1ZablZ4bkNsZkhmQ1M2dUF2WHB5bTlNdGpzY25QQVpRRXM5UW1LcEFQdjZvdXNJa3cwSFZWWmpNNEtlb0M1dnZaTjFFMmUvZy9PSWFYMVVsZjhUdnMwR2NidXFlbTMvWE9oWGQ3d1Y4VzgxNHA1c2RFN0kvanBMZGFkZ1lvRW5qb0NKU3U3LzZyRDJab0dsL3VGTFV3bjJBcW9penVjejY5NVlXeFBnY2RKb0R3SXdEUnJDakpFNmNjZHNEZDJFWG1IYUxZc2ZFZjFjc1UyK1U5RlUwbXdzTVFYT0wxalk0SWdDdWt6amg5U2gzaWNUVXUwLzAzY2w3bEE2WnZqdU94NDFzdi8zUDkwNGJNSFBmOWFzKy9HeDNLc2xqQW81eHErdjRMWEFFK0Q1QXhvZlhIUmJKaU82cEtINGt0NTNva3Y4UnRvOTlkWlRVcWd2TnUzLzcyTm1odkJkU1p5RThCbkYrZ1R1S05vNHQ2bmhnZ210S21Vb29Ib3Z1RW5nWjIwL2t5Q0c1bis5ay9uMU0zcjZ1aDdIaXZjZExocFZiR3JOZGFZNzhDK1B4QytOUlRlbXIzT0hxTmk1bWNTdFQ5Q0FZWDVyVFVMZXFyNEppeEJsNnpJdU45ZFovR3lXalpGUE43YkR6c2tTVUc4UHFMMm5jZy9DK243b29NRVdJMlpNVmNPdlZ2ZjlDZFFhY0kyVmptZ0lsU0RKbnV4QXJ2aitzWE44Yi83QU5xUDFFVmczRmg4SjhRRDVFcm1vRmJoaUVIek5sYnhuVDVGWWhmaG80R21wWXN6eWwzc3krbmJxN2g2N2dDdFFLdkJqY05ZNzlibmVKMEdEQWxDV3lYS2IyUHQ5Uk5hdldaQk0zL2NqUnpxRGc2aG5qd09xODRCem40RFN0Vk4xRmg1Ni9rSWNzTXM5SCttYVFwd3Q0a2VtSjllZ3N3MjlRQjcyR0kzOTlIQ2RUK280ZmllR3V6bG5XbysyMFlNOFhuTjk0RGdYNUhIVUlncnczejhXV25aTWQxOGQ1M1h0Nlh0THYyQ3ovNkoyWGZkMzMzZGpuY1J6TkdZK2tqN2JaMXJqbjFDbkxHSWsxUjhiVHdmbDlTQlVIY1E0QW5OUzd5ayswUGphSTFaMXBqSGE4VGtickl1OHo1ZXNmbmRlYzU4cmNSelM0UFR1dXNOU2NCOFZjM05tNmdKekFJUmlzTytPZjVybzFub0Z5cWw2amZzY00rNTNNejdqeTBQdnNkdSs3aXZHdjYwMG5uSmZmRzJ1WGM2ZEc3L2x4L09zMk93L0dKN2NYZFBGNmZaKzlob05WZHF5dmNJUVZ4aGg0WHB3SHhsMUZpY0lNL3V5WXk0M0xuY2Z0alRVamM1ak5ENmd6ZHJydGZzZmQwdXR1QnpHZUs0bzR6clNtV0dWdWd3cTNxTkRNTVJ0dUxIN2V5c1NNZGVZMHZtY3luM2t1QldQVm56ZVdnOWdUdnNQZDludVhyMFJkakwybnRNNVhZYzd3K1VVNVlXVE9BTmNDVkhkRlpYeWVJNU05aUdndldQcmtuMEpOSzg4SkZYcXZKdXk5YmxxYnF2RnUwelZJM2kvOERKOHQ2dTNQQnl0emViMSsrbStOZHM0K2YzSzA2UnpHYnN1ZjQ1b3J6OVZuS3VncXpOazRMWmhqYU5yVFNkWHpzaTZzdm9CaGZJeVRqUGNpTGFpRDVTbXF6eXYwM054UTNZWFk2aFdwNXQrNkJ3aTVDOG5KNGUrLzdtbDlBYmpESDhaMHg3Q1FFRGVrT2VVYXNIY2hjV1ljcnBUdkRJTlJWQU1ram5uamt4dkNYcmV5ZEF2aUNuemZIM1R2VHBYVDhCNEJjM0x0aG1waWQ1UzFxYmVndDQrLzI0NFYzOGxYU3F5bzlLcXNUVVB4elREWTIwYTVPOEFkeHgvZjFkU1ZyVjhpanpqNitPeDVjQTVtR1FPZjZFZWs3NEZpSGZQWDF3M2VqbXNmQkJZOTc4Z1pIUVNlNEZKZDdLaGVydXhWbnh0VjdzSk04d204TjlaMVlvSDlORlU5eC92Y1YxQ0R2c1ZqRmo1M0JSZUZSaG9QdlJiL0hqMmYzcC9obWxBRDQ4TXdlelhITU1YNm1RWlhYdVJZcVhzcTgwNklBc2FOWXVkSEJhY1JXTS91NmduejczWVBaUHZLek5KeHpvU0lKby9vekJtVFdpakY2MERlZllVNTM3cm5VcFZmc1Y0RCtkS3Qrd01vaE5JYVRvRDNTRkRtWHFTNkN4WGNtcXE2a0tUYVcxVVVtK3U1U0tTNlN6L2wyajBVbGFnZlAxQnJyK3lveDJLbzNEd2x1MVlMNmdNMUhlN3E3WW50Mk5WOHY2eEhVRXNiZ296cGQzY0xLcmJNaFRWZDcxempDZmx1ZUlrSUh3V3dlMVRkMVBlOWNMSDgwQmtPZnhEd09nUlIzZDh6bmlDcEN3NENpcTg3VS83SkhsL0RJV2Y3eVNONlB5U25Mem5uUEdQOGEvLzR0WC84MmorcTdoKy8zQ3JLY0g1eHV0NUxuQjQwZGNNVXZrMzlNcW5qRUZGbmJ0OVRvTFpDRkZ1MDl1Ym82dG1OQ1g0RzNpLzdHV2pwY2RYcEZIZWQ0blBLZWtINHZUZmMrQ3Ivby9FZndlRzh3QjVjYWV4TDU3SFNNUFZENEd6YXNtWDBuMzIrTFlSckw4SEY5VjdlYTR6dXVIR2Q3M0plV0U1RjlueVV3SFhEZHBOamNlQmFGc0dvYVNxb1p2YzFOU1RPbnQybGpmZjUwdk5OMmJxaHVnRU9vNURyc3A1YnlvYzhVKzJiVm1BYjB4MytXVm5zL2pGVGpwYWVqNTlpN2dtV0xqMTFQbGR5OUgybU8wV1YrY2Zxd3RWckxCMWEyNzNqMmt1dnhmSW5EUjNCc1VXZk1LNlE2TUtmcng4WHFtdGJSaHRrdklwT0xiNnozWlM3aWY2RitLcE1UMGpFaEZYck0xWStpNjBlQ2tvVjUyKzF1aVJyb1RhRTg0czVDQ1NtN0FkV0Q4ZFFFOFpmcC9GczYwVHcxK1BBYlk1RFR5ODV2OUtlQWpnM1dPQU0wVzZXdWFEK1RIVjhLd3hpRjJMWE1jVFRNUDhXYWwxdEtRM0dTb1U2b1d3WkEzQWJtV1NjTmxsT01HN2M2VzJYbnZ1Z1ZuOVBBNmp3UGxQWEN3dnFyRkxEenFuRDE2K1pnS3Y2M05QSGE4c1lKOVlXN2V2UHVidlhJR01tK3dIbnFqRk4yK3hjNDdwL0plY1o2SSs3ZUE1My9tVk90dEFmd2M5UWMxN04yTi9kdXJDSUx1REU3VURVVWdmZXZ0NXF1RnQwQUsxMG1hMDlpZDlMMmJoQlhDbjdFZkFyWmt6MzhIWHB5V3JDRlBlZjQyQmNqZlBMOFJpZjBvb01qcFlXSEsyayt2bUY4eFRDQ2NtNGpPZlUraG0raEdCbzdUTE5oTjZZL0o3K3NyUU1LM0MzbXlmeGVzdnp4MzhYVGhIdmkrcTUrMHR4bmxncHJybnFNMVNmSDI5WC9ZMU1QTWx6dnUzb3lqV041eHNRVzdyeCtiMUl4NDFxOE8rZHNscHdhUnhhbDZlYWViN1dndW9JQ3ppdGpLTWswZm9BeDYzSUNZRURBcjA5d05MeS9EZDFOYkwxRnQxM0tjNzJiY2Y0cWFJSEJJL2p6VkJOWUl3bnhmdW9LWE5uNzJPUkRtb3R4MEp0SURuaGRHL3AwemRiVTJOUExkQ2FMOVBMMmFLanBWMENxM3ZsRmx2dTdyWTJqYW52YU8wS2RSNGxja29jLzJ2aXNmR2VsNENENUhaVS81bmw5dEZ0b2dQbzIrZnBCYkIxd1hKbXFsZE85WDNLblJISkdvTTFkYk1HVitjVS93Njg2VDV4ODVuaE9ZRG9HVFNPUEcxeExEOGJxMnNLVk5WZEV2U1hqbDV2Y0FKWHhYWHRldXhiMW5XTmozUFRhUTUrT0ZyYnR6cFpmUlZUZnhFNTVHWFBYc3Zoczk5UklrY3Y0MXMvV0cvRWU2TWNISDlLTGJPU0R2Y25yMDM1ZVJVYzZCOXhmeTg3TTRXekUrcllKZmRjck5NdDFIWEZPdjN6NnJhTVYzOXZ6MXcvc2VkTzhwcUZHNnBIVnc1U1g1VjU3WFU0d25FNjZnMThaenNtL2tlQmdIRW0rUTFlUzdLbHQwQXZnR2hoQzJkbmVVK0U1QUxhZUdmcXJXMVpMUDVRamxPelpsWHE0dm5RTzZuU0M2bDFqbVhHdld6OVBlaWlqZis5QXU4UGlzVjF3bWtBOVhrZHRBMkQ0Uk5yaFc2SWZLdTNxVHBHaGJwMzRqVmR1WVRYVnY4K1NTOXU4ZlIzeXZ1QTh4cDdheDMzOGdxOXJRT0pXOGVTbzZPNFlQMlc5cldHcyt3Y3pSK25CbnYzcFk2Q1JYbHh1YU1nOVdVTHAxRXg5NjY4ajN3SDQ1VmVkMFg4RkV3OU9JS09CdWdRWGhMYUh6ZzU0V0pwR3VNeitCU2x0WSsxWnd4aVMyOFYxalJFRHhTS3RWWVczUTN3aDZsT3pySFlkYjlhYjlqUjFNUlRwN0dwdHhMcWZiYXd5emhURC9WcUNzNHJRYWNHN2dmSGZLQlZjMU5YWDNyaUdSV2lUVit6WWtkdWdKc3lxZk5NSmFwanduVWpLN2g2TDRnWEZ2ZXhXZ0duSXNYUzRsd3FjTU5MaTNxOFpPWUEwUnBBbStIcUZmUTZhRnlQbndud2liYmNPbm55eTU1b1NFSnZqWEl6Y0U1SytVSkNEWEdDbEVGZnN5Skx2MnlFODVKNFJrRDlVV2xBN2JjTUkvQkFUYlhtUHBaaWszL0tmT0g0YythWHNmTjBDZWZuc2FXcnhERmZ3RWVETnhQb3R4SHVpNldCcHViZWpSWGZERUgvZytTcTRoeGFsVHZZSTdMK3dIZU0rVlZRaDJPK0Y1Zk5zYXY2VlRKYXUvSzMxeWZHTXZLQWVFSG8wNTZsdHdLM0NzLzc0ZmZTWGxGdTdXWXFveVBCdGNKYXlIaUJrYlh6ZWhTOHAvQTZFWC8vR28rY3JuTlN0dzI4anJJaWVGWkZjclgyc2NKYTFzRHpJZlhzMi9lMUlPeDNXcW1mNXd5dnAzU01LRDVlY3JjRGZOLzdqOW5yWmJRNkw4MHRhckJuY0NrMmZCaUs1OHJZK1ZBYng3eXhoK3UrYmZiM25vL0VZWWljQ3lTK0xhOFhFTjRvSGw5eXBxUWNLWDZtMEQxUXJMV25YSm9hKzBXaDgzaTZQaU1uREE2ZTN2alNMK1FGVm5VckYrTWpOWG1rVmxXcVl5ZkVpclJ1NTl1QWordUNMcXZWSFBpT0x1SDV1ZTVyQWRXSnN3QWZSMnJyb09QSS9mSFNhOEdaMzdoMmlRYzlRM3FtaWVkZWhYazhjY1AyeHRQSHhEZFBOZ2srVHc1Q1d4OWx2b09NTFFKdEhxTFBhMFU0OXJBTUgrWUo5RUtwYmg3Rjh4OXdQSTMzRkRmTzhMa29WKzljN29NQ3RWTnZaMUZjQWpuTFNKK0g0ZDd4UGJweXNMRU0wQWYxKzVvbm1RYmVlNmNCdmlkOHpsVTdteGYwL2hkTFYvWlBIcHlMUks5dElxc0hTNys4QWFhTzVXZHg1VDJkY1JOaGJ3Y2NQVndYSGR6ZXRGVnpUNytNM3ZwbGZhcURyYmNFWG5TM0RPT1g0VVZQWnBKdHpxUXZ4c3puLzRiZVJYeitZc3lpN0dkU0kvb2VUNTZJNzZleFZYM01KZVBpQ0JvdFl2eDBKckViM3E5VTBFUGM5N3RVODdtaklDYzhISEcrV3ZZdUxMMGxPYVgxcjhheUg4QjNyRXJyVEoyQlp1cVh4SnIxUzYrSm1MYmo4L0UwZGNjYVlqZHlwbVJpMU1oWktXK21MZ1ZPZDh4eGVOREhDOXVuWVloZVRGMDZPOXJpYU1ydHc3QlI1b1Zab1BHWWRPV3ltcXpZbTN0WEJVNi82RlIrMVp0N1Y4L0hiQjh2VjBzMWVsOTlqYjdIeTUzZTZCNzBrUDJONUF3WDR2Ky9Ia0ZIUWpvb1F4U2xmejk3MXBxcDBpZUczSG1mVTN0N3I2SVZVNVpyNDdPcDhIZG9YRlAwT3pBWDg3bG4xVFJTSzJGWmIvblhnT25yU0FmVGVEMkFWa2FTMzNNdnVzOGJMUlg5RXJuTnlZSFhHM1Qxbk9zdk1hL2VYeVhhY2tHUzhqR0RQZWdWYWxLRVl3dGVOMmdxMEg5bCt2ZlU0eTY4ZGYyL3dkUlMvVHJBajRjNHZ5bnc0NmpLZTROenhqR1V1cGdQaGYyZHFJTUovc3VFSnduZTlKU0xuUDR1eFFqaHVRYzg1N0k4aUo0WmJtOVRGWHRWcUExWE54N2xXcWcxTWRhQ2ZoclRpQ0g1dlh3NWVmcjBHODVUdlJCTnByRWllR0o2TzZjSm5OMUQ4ZnBPYThOVWsvbHNTVGhlbE01UHdreVg0Tzd2YUt3dkp0ZGNDdW9WbmZyT3BIMVNpazlKOGNqdk9JOTYwcjFYcTB2YzBjc1hhZ2xKMnNOR0NlZjlFcThjNmE0WDhVTzFXbVdIWTllYTkwbTgva25kN00zVzBCcDZpL0daYUQvM2xNZ0ozWDIvQyt1Ty9Gc2ROMjNRS0lYYzVlU1d4Q3JUVUkwY3JRU3pWLzE5SkRiT1AydDdXQVM4WnlIV3gxeTg5OG1McFJtaXJhbS8vTXZ3bUs3Y2x0eHdIQWphbUhXMW1BbVhBcVhhbk1LOGl5M0RpaWltSXRYNWtkdEhKMFJyR0tObE5aMHF6dGZXa0U5NDRWOVRyWmRPaWIvMlk1cEt2aHQ2UVYxZE42U3BzUVdhZHNFOUxWbFdWNDB0ZlJ6WWhwWFY4Qy9HSTlmQ0FSUnE3UDRsUE9VNk9VMGx2ZG02dkdWMjNWUzc0blgzZFA2VnRYNWdqTlZCWUltNG93ZjhCU3J4MVBENklCN3JncGU2d21zOG9yY0pXMmREMEtCV2hyTkZxenRzdEpUNW9neWJVeDhyVVNrdmZKQzdVZEp6cTRaN1pURlB2cTVYbEJmdkRXZktHYzYxU2U3UHlUbFM4SFB5anRHTTc1MzU5OUV3amNIV01pYWZ3R0VLNjdsNmp0QzkxdEFxMGVtQUdKcG9KUUovLzlNYUYzWHdnSGY2bi9jd2dJbGw0TmpPdlBjc0VleDlOMnZwT2Z5UjhyMzY5cHlaRTAyZ0JIcnd3Si95ZGs2c25EeTVSWFZucTNyQ29LT25OMHAxWGF2c3pjTVoxVWt2MFp3UTlwM25qQjlkODJnUmRMODlKOWFyamxlNUU5ZG1NVVk0ZDJnM25SQnR1STY4aGpaRXR6VGxqejZQSTJwK3FjM1ovS2xuRWJudUxYZWNhTWRkNlZyTmlYN1Y1QTdYOFRscjdRbCtOT3hucTFSdkVMM1lSRnQ2Mis5Wko2ZUhtTmNUZUhKV2kydXF4N0JWdmZjb2htUnZHdU1xdU5GNnNZK0dYbHhOUFZxYXVpcnp4czVaSitwSFQvR2RjQXJjTGVLblJYeEVjWjZFeDVYRktXNDY5bXZ3ZXpsWHdHOXFLbkRkM0ZpUkhma2lPVXlQVWZOaXArbFdqMm0wd2NtUkw0RlpxcnNPbmtTUGpNUGNOaUl4VjAvZy8xa3RtNE9wWC9hRWswWG4xeXpsT0xrVmVrVTFNV09Wc0t4RGVxK2ZqOHZTOFg1Tzd2WmdYSkRHRXdMZkl2MU01Sk9JNTJ1L04vQ2RGY0hhbEhuc2VSMmxhUnE4bndvWWtJOW43RzJWWXIxVUM3R3E3dXVjNFV0WkRBUWFwdExlMWx2QnNNT3dMSktJWlVrOFhUcVl4cUJWNW5kYTlCN3JZa0dxMWsycitXWGM5UXg1amxZdTNyK2Ezc2tOcHpPaE5uS05IU00xNSsxOTd4SnhIbWE0Q3l2Qzh3VXNsM1lCSFZ0MDNhdk1qNmtuZ3M4SzhCb0JyNVg2bzhhV01aYWMzcWQ5c3l0eE0yaDlyUEtZTDJnOXpXMmlnNk9yTWQ2WDNQZ1d5OEQ0VWFMMlliOGJrSG9ON1pubmMvd0dBWjVuVE1PWWNKbEJSM1R0eUsyMXJWK0N6OHg1cmlkWlBRK2JNYTFKcnZ0NHJaMlk2bVN5ZVNNK08yQ1U4cCtYNjIxUzNNNWZ3K212em9rZW54eERJVG9UM1RJTytVL2tabGZRWC8rNzhYSkI1N283YUZYM1VVS0pwVTg3SHpObGIwUE1RZGVXUHQwNGtITUNKa2YwTktHYUJZTzlJNDkvTU4wdHdBMjlGdmdDTXM5QzBMQnBINGR5NndTK1hKQXZlYjZub2FacGJQQitkOGhiYTdZeERaeWllVmd4bnlyVEF5a2E1NktmMWZQRXlHb0JaL3lDUkMrNTd2VGJJbGIycGo0SUhLS3BqOWY2d1dtT0cvMjN5Wm42ai9wbWN4b0kzTmpFZ3p6dmxvZE1jWHArWDdzRWdOKzVHdXRyN3pnQmx3aDl3aXN2Rm9kaGZvWTZ4ektBbDl5M25wVGxMM2ZjaUl5VlFzLy9TZFpqdE1lOEh4ZlhuMHZtZGhDd2ZvYVlGekY4d0xlVjhzOC9KcnYvK2UzLy9kZi8vVzFyaHgrLy9mZHY3Zzl2Ly92KzQ4ZHA1WDZrLy9oSFluOXNEeitPNFQ5V3UvOFQ3ZmFINVkrUHZmM0Q5VmVuai8wL1lqc01mdnV2M3p6N1lQLzIzNzhOWjQxREoxVFBOa3FqenI2bW5tMGRzdnNqblBEYjBkRk8vQVNVQVpybXBSTVNKYk4rbDZwU29mVE9weG9DQlFWeVdrZnB5TUtwa0ZVZDRFK1paZThlTEJrZGh5R2dFRmFlSHV3dERjWGt1NFY3N0pubjRicWZETmV2Nzl3SmVhV2M4WXl4bXZoKzJHNk5rdUdXblJqNDMxbWxnODRXbERaaHRWbk53Y2t6WHIra0o4eWQzMTh4Tmg1Ym9VU1o3TnRLbWZEdmJ2Q1RnajdmSlhLYjAySCs3NkdSelJVV2xMUFRRN0dwbjcrSTZ1aDgxMlFLNUwxeDVJU2U1R2hxZlArNThYY3JpU20zWVNXTExCZW8vdkxNZ0sxWTZFcFFkR3pMZDFRbGhpalRHTHlSRERSZDJjT1o4cWNydDQ4TC9CN2Zkc3NoR2NQanJZb3VmeTljNFpudkpEbTdXTjYxOFk3dWFjQ0V5cWo3VU5ibGNwcno4NXlUNjlEWG9zU1JXeFBUQU9TZ2dDNitxekp5ODMxekV1a3lsWXViNzROVGVwTHpUS0VVZUpvS0ZaTmhtS3E2QWhQREdEZE1YVXFSTUpUTjF1K3FXMkZjV1JRS0hWVTZiOWhZeXlOZDNlTUlkRVIvMzVYSE8wdVgvSFJuQnBiemNZS1VBVnFQNTZic0I0N2V6Wnc0NWFqMHUvT2RSSlBOd1laMjJ5SVhPcVh0K0lOMDcrbDRLZXpFTlNhTE00NUU5NHpCRGV4aWV1clEzWkk3STR0czc2dk1vZW1HUVlNNEpreXVLbnJVbGMrWUFOcmJJV3ZvV2xIeTJPK3lFNzYxN1dzNG9xWkttOVNCZ1hidFUwZjA2M3NVVDVqQ2lGTHhYUzNRODExdnEyWmtpckxvQm9JTDdqU3c4RHE2eWZ4Ym9KeE8zN0hJWmhLWkFnd1Z4ZFVYS0pMc2JyYTBvSzVlYnF3a3R0YVdISTI2ZTRjb3B0M2hreVczb2c5UUl4K3ZiUTBkVEVQc2VsL0FyUlJjbXJhOGVrcFJTd1NKZGQ5NVZXM2hqTUFtcm9xU3M0VnNZZXVFd1JjUllYMDNzdXBLcE51anQwSW4yUzN0M3JUaDlrWmZobkY3YXh1VDlIeVR4eWRIbHlRbkRCb2ZzL2Fhc09PRGxVZFVPVTZXaG1STFA1OWNPZGdPZFRydm9TdUVZbXZXOWwxdGM2QmpjYVRNdDZPalQ5WnB4ZmtPMHE4a29zdGpyVmRsanN5SXVpbXBnSENFTmtlSmlmTWdaVVdwQTNVaFRjUktPWnMzWEpuVkRkRVoveHpPeDd0VlBMTHZFd1VIUU1aSFRtalJ5aWpPV0FsempMc3BNYVVyaHJMVGdzRFpUbkJXdkhKMFFDZ0pWVU9sNGR6L3pqZW1TbS9pck5FZ2UrUjlOU2RsY0lYS3ZUdmY1enJwb2ptaGRmcEduZHZjWkhjYXlsN2tkVm8vdnZWR1Ixdi9lakxsOXNFeDBORTJwaTJZUjF0ODVnd2tvampmM2xpR0ZUaWRkbUxyN29HZTV3MjhoM2pHSUJqSzZ0bWVTWGkreVlUeGdMUDkxc0hxakdHdmQyTUo0b3piNm5GSmhVMUx6NW83ZTAweGNyU1h4a1psS0VUbUZMVWdDc1k3Ujc1c0NQcUNxc1JwcmNEU1FkMng0Y1NpaXdhWkEzamZMM0xRS3U4YUtHdUc0S3VjRlhhNVVzaGROMVBibUNiNGQ1d20yc3hEdFFIUDEzVUZWT0hMKzhNWldrVTMwRHZLZTVtL0k1WDNVZkp0OWZVMENkRGJySUVXcER1Vi9Xd29LUXJxTG8vOUx2Sk5lWm1QdE9UdmdGVk1NMmM0UHY4aWp6cEJaTTlqOWRqdlFaWVdGQ25vVkhiL3JKamxQdXJRK0plNmZSYTVMVzdKZTlJenJwNFNPSHJpekhJeWsyeVNYZTUyUTJsL0dBWmYyOW5QOTlINzZxdVFlZDRnbUpoVForVnE1S2ZkUGZGWms5L2xWUnhkL2VMSUwvZ2FlZFhZSy9mQ3hXWDBpY3JrSjV4aHJ4MllKSmVlSzNpL2doaUNxRFdRTXlGVzBHS1RjYnZINXo1bHNLbDdmSGE2VUwzRlo5aWc5ZEI4K2F3N1o5YUo3MGtPZXY4K2JweE9VMkhLMHZ1UEdmbWV4UWIxWm92Mk43cTIxK2FzdFhhM0U2S0tDQTVNRUxNY0hGbEVWUzlTMUZtMXZTNWZNZStwN3B1VlhPbDVwYk42QlRXdHV1YzZmOTkzTHFkSUtzOTNZNUwvV1hyKysvR00xK05ubmd1ZlUwV284enZQeFNweVF0Y1V1dUVDV3c3UVZNQ0NIalJIU3k5czd6MWQrbFMzeEN0VEk3cU5zWVJjajNmYmVRNitrTlNSME8wRnh3UEJoWStxQnNLOExVQlR3OW84bUhxRTl5bVpmZC9EejFtc2duSW9VbW9iWHJ2QTMvdjdFbGZSb2VEQVZ0ZUprbGRkSytUblhKRVpjZldMT3lnYnlBY2dud0ZrVFNiZUphcjcwRDI5Mi9sTzJmNjM3NklDNmpCVnpxNjgzMCtvV203V1FZdmw3YStYMGRzclY5UjE0L1BTQ1ZHVEtNOWFrYnNkTng3dWJ1UXFnaXN6VDZlc2ZXQ3Jwb3dXVWxkUWZ4Q1cxNEF5RThpOVBVZkpzVWFuN2lIR1ExMkZxeklrUkdWRUJPMHdxeEl3VWduaUN4aHRrSk0ra1UxYlNSMnZGaHU2QW12bmJ2NUUxNEpLL2w1RUxnbnVna1E1cUhRT1BZQk9Zb3k3Zi9rOHFzeU9QWnFGbmVZR1F6c1VYWU4wNmpTMG1SaVR2MEo1YXU4MHg0VmpmSzhXd1A2R3pBbVBLQVZkbmYrazNxdWNvZDdZSEVSTWljSXBPVnRMM2NGcmRmZ3J4VUpoanNwODlUd3dSKzFlV0RPQmFRekFMWnE3VnJKWW42cEhtUVh2dTQ1Q2ZhMjFVS24rVWtlUi9zNCtDcXBkb3NMOFJhR0tVNkpxMVI3Zks2QnNtbWh0eW5qdnRTVG5UdC9vanRQQTBUYkd1d0ptY1MxMXh2SllyU0FleW8zakdrUVJSUnpmbk91dytPWGJTbW00VzhSNlZtbThmdjI1UGtpZGpvelJsMzd2ME80cy8rZlI3cmNiSFBlSGp4Ly9lN3JmTExJZS9PenU5eHFxNjNJN0ZxT280VXo1WXVybzZQVUdFdlBpb1YyTTVZSjdhWTg1NTVwZUM3QTVzNExmbTJzQmo1QmQ3U0s1b2JyUGUyNDJrL0JzOS9TTDc2NTNnby8zZUMxK3R5dVBUekJydTRRVDdXcnFtbVNwYVJaRTM5ZmgxcDhLK092eFJJYXNNSDJ2bmNiUzNvNVBUcUQ0VU1YcXRKZ095ekhEYnlGZTFiY2RacjI5dWRQeHZkcng4Ny9qK2xSbTExMWNmVjYvUTg2anp6djNUS1BMK3ZjdFluRFdib2o4VkljRHZ5ZjE0TDdlb0FvVTY4NXppSjEzZGwvZVd2VWRIREhPdXd3OVFicVNRa1RxTkpYQTJhaVRHVEtUeFUzSC9ENVhKdTJBWnpzSjVuVm1Ma1FRdnpyRnZ6ckZ2enJGdnpyRi8xczZ4VmFvU2s1dlFpSzRWUjF1THBvRDcxYlFJckNNTVVTaEdZM0ZVcjVvbFFvWjBlR3VuQzBXYVhSMnliV3UvSCtDRHh5N2tHenhIZy94dXRwTUs3ZGVJdnJXOTdWMlBLUmVTM01kUlk0V0pCYnNMY3Y5bmU4Qjc4OGlqV3JxQ1ZyVTZZaTh6aTl2b2IvV1c2aTJaK0xYWWI0MkdQZFR0UFFXVkFEd1dTeDY5SmxDcGRjSjZmbXNCVWRQYjB0dVRCQjZySG9CT3JzclpVQXozY2lTVzVDMUUzOTZOdStoaXlieVl2RjhDb1lyNWJzVFh2SzdudmU3UjRsbktNeWo4UWx6c1JycUltOXZ5blFrS085K2hQZjN4Z0JOR2djVmtXN3cxV2Z0eVFSTis4T1ZvcHI2ZUZkU3NmVVprb2FnWnJxcEIwMXowQ0xqSERTR0hTVng0Z3hmWVczcUwwdFg5bjJpYVZEczdWQVpoVkZmai9yUlR2dGZqOHFnVlZCUHY4Q3pXZm9sdk1MOWsvY29IZnloRVNsRFJEcXZlSTh4TW1pTnhwL3ZuVFlnTnI3cm1jOS92TTkycDl4T1BQbit3QW1ucEhKV1U2dm4weWlORWowWmZNMkpMdmtmWWZ2WVYwZkZ1bUJYR3BUamVUZCtDamZwRXdpZmUvd1RrWFBpMFBpTWNITUlxa0tjWDBRYmVoeGJWRS9OQkYrQmRsek9rZTR1WFFNRjduWlRwci96ODFBZXZNSlA3cjBDbDVqTUNkQVBWVFoxTlJnOGplWXdaRS9jT1UxM2FZVnFUTTZ5L1cwVlhSdmo4VjlSWGliRWJhV2F4N0QzVGYwUFk3UjgxeWJSc0tNMExSMzljT1BYblJjVGZ5NUh4MmVYbi9RNy91RzltSmQ4aFRBeS8rYjdYM2ZwYk5FQlg1ZnBsWDhZbzMyLzV3V1dmcUQ4TWdubkVUczNQa08xMmNablNibldRRExTSnZ2K205K0VhN3haaDAvc2w4NW8xbWdaYU0vUUtodFBscnc4WkpwUWg5bkFOVXZPWXA1SHZMMHVSL0hybi8zT2J2bGU3L3llODdpSG94dkhzU08vZ0U0M2pqc29uNW1lTHhZd0duQWM3R2pUWk5oUm9qSzlONFNtYjNYMnlkRzgvL0ozM3lkcmpoSG5RSmJ1azFYZjR4MituZ2s2aWloNTczZ2ZldHo0ODN0OFBsMmhJbmY5enNFWnpuYS9EenZ0elBuOUhnZi9IUGNhbTBHOEtVRENDSWkybWxvcnBmcjNhZ2Exd24yK3pSblhqMGsxT3FuZnErai8xdTk1a2FjdDZaNTZDUEIrQ0lpNGh2bzJhYUQ1UW1vUHB5ajRZN2FZRUUzYnJtb3NwUFo4dWhqUHBtaWFSZFVWMU5DRVoweGpLdTNTb3RlYlRSZmVZTjU0b2JxNVkyQXllWjJYNVVlb0JuMnRGWGl3VjBrblN3dENPODJEMlRNZS8vZmtnOW1jSS9mM1N0Qk1OYnhwTTFxL05UcmdWeHJCZ3dDZmQzUnVNcDFqb3NjOFV3S2N5ekR2SER2MVoxMFR6ZXRLbmR4Q3JRdEhENDYyTGtuT2ZMY2NmVVlQZzR4SDkzNWRxM0FzNEcvd25tM0xDSEl4UncrMnFiY0k2Q0VMc1UxWHFGdTNBaSt1cUluVWJSK2QzdVp1djZ2ZkcwdHVUem01MjJsU2hLcm5YTyt3ZlhJMDVOODlwd1FPKzBKcjcyMTlYTVNmNS9IZ1ZFT0FmSG9HVXBoZUMrOGxFMGUrUkdaenN6UnhmcTlCclVuc25QUGNsdVRCbEkyblQyaWNSOTREMVBLMXIzZ1BPbEhOcGN5WTkxV3lWeTVDOENFNkRqdktGeFB2cHhyeXZaRHVTZm54TTYxMXd0Z2YrejFsRC9zdjFRcnd0UFlaUElsQUg0djVrYUJjWG4reGxtaWpaSnhmRHlUT1ZuTmprQ3F4Z2lXTXZ4dTJHOHlQdkE3N2hNK2gzdUFFL1F3Uzl6UEdqKzlzTjhMM3ZHVGVGL1ZLS1VTRmVETHBFOUZyc0xXMTcvY2d4OWdUZGliWGQyODRvTUYreWRjenJLU0ZKZFNycXRmZFZLSEdsVUY4bWptNnVSNzQzS0M5S3lNODErTlArN1pYUXZQbkk3by9GNGNVdjBjeVpxQ1J6NUg5L1I2SzdkbXZHT0hubmYyUzc0VHFOdis3N2lGQzFTUE9OeTNpMXgzYXVpZTVJWDhYNlI1SU5kM0l1NlBhT3NhSTZ3L2wxMXlEclJPMlk5QmpBb1kzYUIvVHVESFZrQ1R6WVBGWmJkWFVhNnZFZC9GMmI2T2V3U0hVVTFOTkt6SHZCcDIvUzJUS2F2SklQVzAwTzhOK09GcVJIczRpUkJ2OHVSc2lmQWF1cVhwQkhZK0ZaRlNXYjJyTUgyelRLbDVQUXJ3MWVZNXZnL05BL2tSWlJMRmxrUE9XdlFmT05vU2VHTm16N25rWlZOSHpaQWhUTjM1WlRtVGZkMElQK3RrNGppWHZRbDFiZDNXQjY5U1VKdWRDSkRCQnNNZjRtUTFnOWtTRi9qdlAySXR3VEFONGpERFkxRjRmcGI2RXluZmgyZ1NwcjZQWWtrbC9pTWZHcEZlYzlqdDcwNTF0RERaRFEvSGQ3YlFsOWpzSHpkSFNiQUtMNVFCcmorTHNoc3dqZVp2Njc0R21jc2RMVWcrMGwrV3M5SHdpakQ3aU84YTg2RjZXZUMrMlNFM1RkM0wxbm10cVJONnQwUkE4aGJ1MWdxR0JqdFNuOU1EcUtWbFU1SDFQTUtZblZQUHN2OE42NHRxY1ZNTlRDY2dZYys5Q3FzZkhhM0ZsOWRxay82YjI3RnBycHRpNzZtOVJENlBzTUY1ampWK2wwWnN5dGtHYi92VXk2bnJSMDJxb0s5OFpCcExEbUw3ZnBjTjRLazA5ZS82MXVIN0ZOR2NYRmZSejc5UkpHU3AzSWw5OHR6bEt6N2lNZHdYSHZHMkI4YVJidnFkZkdreXp0MVlkZEwxSTZ1MlZxVi9aa1B1Sk5mNFU0cm9TNzczcU5mMVNwbDZlbDBaV241M29VNmVmOFI1ZEJydFN2WDdhSEs3N3g5RzhpK092a09kRVd1dmtBYnR6c29jKzFCWWRIWUxoeXVRanRvd0N0emNpQ2djQ2E3Qkd2RjBjZDlSaThpd1BkaE90Y0d5Tzh6MDNsbVJUdjBUV05VNjZVNU9oUFV1eHU2Q3ZKaStCWlRlYXU4Y3hXYXRzRFBla3B1cWZQR095TkNlbFd0Tm5OMFNoYlN3ZjcrOEZkSDNIMmZYOWtienVSODJDMm5TMUhBREgwZm54UDEybjMxWmwydDcxYWp0VTB6OUtheUpvMCsvNFVHL0I1eWt3SWVMYk9mOE9OV2lTRTd6RFBDWjY1QzVYV3dvU0Z0OEJMbnRHZW4yaS93ZjhIUjd2N1docDZaZkVNcnlkWmVCcjU1ODkxM0dmcGJVRDVoZE9hNXhFb2F1alNFNTRDZkErQ0o4dlNLMFA0blk1bi8xZFZ1OXhXTjZWNzhWUjZFZFF4UnVta203clBVM2Y2cXhrVVhjMzlWQWllWkp2eWp5UDVIN1BPQTlNdjNPeXRIUjFiZWRyYWhJbUVkL2ZnaU9aUytNY25HWU5EK1VxM3NtVmNwMjBoLzBVL0tDYWF0NWFZYkIzZWpkcVplQVpET3l1anJEV012MzFlNm82ek9NUWFqSkhKMVlDSzdRQW4ydnFWb042Q1B0ZTUyVTVsMXY3ai95NjZGM2N1OXRFWjZhQm40OC9xdTZIeUhCUWRmMFFNL2dwTXZlQUx5RDRjZk5yRHlDMnllS3JxdVNQVjJxRS94RjFLcnJmcC9pMm12SE9sUUlqMlI4VHdNMTMwR0k4bkNKU3U3LzY3TFRvcW90WjUyVTVMZHdIL2hwMW9uOWpMRk15RXRWblFQdDJJSm55SWZDb2Fnb29LM0wxa3pQRTFHWGpYZFIzcCsvUnlmVGQwZjR3REs3NjdhdmxDVEJ6aVhUVmg5LzhPVXlLODVoeTlhSzhXcDdBRVVqM0FSaWZWSzFrbE5BOU5YQlhEK1MyWGZWZ0doR081ZWVqdUU2T202OW05TGVKblI5Vk55cjNhU2xYUHlyUGtTbXY0aXZNUDJQeitucy8vcm8wWnZzZHc4cjExY2FmNzJVNThpK014eStNUjdWekVXTFFtbkhJZ3NhdGJFenVzZU5QZ3IvQkhuck02a0NieEsvSktCbVZyUS9HL2o3MlZjcU40ZldYbEoyUDkvMlVWOEpWZXAvdDExcXI3djFYZWdsVVVCRktsWUpnems2L21lV3FDd1UrNjBwaXk4RVpoU2kyZGF2MW5IeGcvTU0yUVAwcHNyYWJwYU9oQm9sOU1uN21HMHUvQko2MnlQT1Z6ZXpianR3Nmt0NS9hMHZtSVltVExjTUZkWjNoU2xINktwck5tQTlpbHN0MGNyVDg4ekhqTFVUNjlBMWJ2K3pCYjNTTEVrdkhjM1lRT0hwYkZyeElBdUNHcG5sSWtIMCswamZEZWJxQUYyR3FHMHNuUkM5ZWg2aTJlRnI3OURoT3B2d2RQeEREWForejRGSExhaDY4UDR6UEIvTFpFYzZDdStwOXRLYlVjWDFiVTVOM1hsdHFiNnpaWnZsSDc4eGpOVWVlQnYxT3Q5M3Z1RnQ2M2UwZ1ZyNyswUUdmblIzOVBWSmo2R3p1ck1PcmVKUFVkMFJlRDEramJpeCszaXBkU3l5dUhNU3FlQzl3eis4enVFZDI3c05ZOWVlTjVTRDJoTzl3dC8zZTVTdkpaWDM2dTJrditYM212cGRncXdVRldzQ2luNXp3MGlKcUpJQXJLY0FpY1YrWmZ3cjc5M3NlWmgzd1NYUnQzU3JrbDcvYlZNV052Ri80R1Y3ZjZ1M1BCeXVUdmYvMCtkNGE3Wno5N09SbzB6bU0zWlkveDlVOFVKaWVRQlVWWUs3eXovMTgwclBvWkJJZGlzRHFaSlNXTWw1R3Qzem5jaHdNMncrczUvRGxGTGVuN0cwZGJXNjhpUEw5WVlYOXRIMFVWQy9KbVU5NkpudkdpOE14MDRjeDNkRzlsL2lDcDduY0d2WWw0TGlpODNDbGZHZjRpeUpmSXVpWDYrT1RHNExDOHNyU0xZWTdDajVtUk1HTjFXQXRtaCtiTXh5L3E0bmRVZGFNQjQyLzJ5WVlyazk3M0pxRzRwdGhzTGVORWd6VGZmeWw3MnJxeXRZdmtVZjJla0dGTHUwUGM1OGU2Q0dQaXRlWGlNVUFYekJRdGNIelByQm9qZ3g5NEY0UUVHMkNTM0dka1huaWFlaFE2bU5aSzZkak5VYzFka08xd00rcnFNNy9zLzNSbGNEWm9rTjV2YUs0eGwzREQvMGdZb1dlNDc5RmV5aTl1bk9ULzkwUzZrazVPS2tNMWlGRWdkVWJrUmhmU3gwL1NuT3lzRUJsdk03OHU5MEQyYjR5czNRcmNFTjBCR1ZYeW5XajNHOVIzMFBNVjlNNmRDbS9LS1AwQzZxa3QxNjZJa1lROUNlQXQ3Nm81Rk5kQXl2Sng0TG9OMVh5b0s5UjI2dktkWC80MmowVVdXL2x2dk8xdlhDTFZWcXZZeWpRbGlpNTEySU9mSjFlWnUwOXNSMjdtdStYOGV3ZXdUYTVXMlZuQW40WHpsc0JHOTRPZ1orc0lkOE5MeEhwaFlBTEFzMmRmTjhMRjhzUEhUV0loKzhndU1Lejd6UDFIb2J6WHVINEFURHllM3dOaDV6dGdOL2lPVnZKT2VjWjQxLzd4Ni85NDlmK1VYWC82QTBDcTJiZmF4R2lVTWh6R3JZV3hGWkhPcHZHb1BFeEE2ZXQyRFNtSjNmbDRkeVJhQVlTM2pOUk41eWR5NTRUWHhmbXRLRFpBdlVRNXQvT01kUTg5eUNLMHJORzhHM2FhWCtiTENUMWVSNzliTDJYcVNaZjYrUlZWRnV1T2JmdjhkR3RFTVVXd1lEakdQVHN4b3l2SnZ4TW53aVk0clNXNUtaZXhTVjdZaHR3VjI1OGxmL1IrTSttam1iZXRlYmJ3L05ZYVpqNklYQTJiZGt5K3M4KzN4YkN0WmVPRmlUZXZielh3REdzbXZTN2g4RjhNem5OTitwNE9qc3pma3NHNjhOeUtyTG5vd1N1RzdhYm5LTUExN0pPN2tvSlBqVDE0R3FYb0srcElmRGV0TzdTeHZ0ODZmbW1iTjFRM1RCc0tzdDFuUkRCY3pBT0VjNTVTUStqRmRqR2RJZC9WaGE3ZjFEVi9PSmVjZEN3ZE9tcDg3bk10L1hxOS80aTcvWGFta1JjZDRqaHBQbzliMmZyK0Ixek5YcnlEalIwQkdWaG5mY3k4SHFpVHBRRitLMVFYZHN5MmlEamxXRDJpVVlRNForRmF1VDBuc0N2cXVqNWZKc2pwbzZJclBkMzQ1QlJwZ2hkOHl5MmVxaEEzVG1YenlkZEtUb3pYRkZHSXdxVWhkTmV3SW5nS1pueThmOW43OSthRkZYV2ZYSDR1L1R0dTJKT2diSlh1eUxlaThJVzFGSjdxQ1VKZWJPRFF3MVJRUjJ0cUxoamYvZC81Sk9aa0hpQXhMTEhuR3V0dmhnUlBhb3NoQ1FQeitGM3FOTHRZTytiMXAzbk9HN3RQTE9sM1ZjMmZyZ1BKVDlXZDVTdGEvYjR6RHNLMjRKRENzOEpSbzFlamtkSUdHKzY4dHduZTFFZGxleGY3aFZlU3pYNzNweTdlUTA2Wm1vWVpRNmI1TjVoM0FwekxkTXJxK3FQdXFpNTlja2NMcS9mMVZMUmZrUmhuenhEelhrMTVYOG5yTXVkQTJOQnVTMGlsazNVbEFZZFAwR3ZlYUR5dGFkazkxTGRWKzZSOTdBRnZQUTBVeW9IcjMycXU5aHZWSzNkZnplL2VJZThKek5LOEZuKy9DSjVDbldETGZRKzc5VDZPWDZJOGRMWStpL2g3V1Q4TmRCY1hLOVlmKzIzMXVMZnE3VjQwV2VRbngvZkwvb2JoWGd5eS9seXIvb0xEaU4zWkxwL2RwSzU0U0xRODk1NVZiWGd5amkwTG9hcDhIeE42T2VaSWxlTXpFY2NlYkVCZFIrSXJidjl5RUdUclJkYlp6L045YUh6L0JmNGVGd25oTzI3REhQMGZTTzZKSEV0L0N5T2QyTGpER004THQ5SEhaWGh6ODFXVW83enJPUCswMWU4ZUxMRGFQSWRPSVpHcnNOZjEzMW52TFlTYko0aTNBRXNhcU9DSTFUb01UcjJKUFRNbGtTZFI5OTY2MkVsanJtR3Boblo4ODRCVWlKL1Bhei96R29yOFRWclQ3V2RjMHgyZ0pRRnZHUFZLV0IxYzA3dmZYZXdxek9BcmpGWVUxZHJjSEhNTWQ1ZHloMXhLQmJ2Nk1jV080TkcyOENjSlpLWUs4b0grRDVNSmNjWXRNdXhhcFYrdnVCb3ZxeGRqLzFPOWNkSmJFM3k1MnljTlUvci8vVE1Wb2piZkQ1Um5nekRBd01udzlONlZjOStyRk8vQVI0K0F0ekk4K3VOSlRybno3aTJsRlBWWjY3Tk1KN1ZZMWl6Ynl4M1pncG5KOVN4Sys2NU1iK0xSYnJoRXNYcTlNK3IyNXBNaytIV25ybDhZcytkNWpVelB6WVNYNlUxUzR2a0FlKzExK0dReE9sV3R4OTY2OUUyOTdDWWlma05XVXNxUmszUW1xQnV6Y0xaV2QwVG9ibUFPZG80cUxtdWlzVWZ5bkhxdXJ2bE9MRW52aE9aWGtpdGM2d3c3cldkNDR4aXpBUDZCbHFRWURUZWNlMXI5dStGcjFwSndEVUs0a2tFOVhrRTNKaW51dXI1c1JYaTdrcDJqQmFlMnRwaFpDUlYxL1RWQ20zcyt2ZEplM0d6cDcvVHJBLzRYbU52bGI1M3VkN1duc2F0SThWRFZscXlmaXY3V29OcGNZNld1dTdSZC85M3VPa2R2SGl5TGRldnJlNGozOUxZeTY2N2dCZ1ROTnFvZStva2RFRnZHZm9EMUkzUkhoM0pjd2kxajJWZzkxT01tbzBxeDhYQW5JbCtOdnFzczVyUGN1K0YrK3VoUm04WTNGdU5TZXFnNXBuV3JwdXpTdDdBUTcyYWt2TktjUFdFKzJublRud1hkZlY1SUo1Um9PRlBPYVBncnRyTm5Hd2JIdmdDdEJxdWFhV0Q2cmh2NWxMTTk4YlRyQjJtbUVZUlMwdHlxY2lQVDAxYVd5bk9BZGMwRXF4YXE4SGlkVDVGRG8vcnQ1eVh6ZlJScU5jRjdhM2xQalJNaTFLc0lZNHR2ZDh6OFJhajAwbzRMNmxIRTlRZjlRYlVmcXN3QWcvVVZHdnVZemsyK1pmTWx3eC96djJwTmdGU1NINmVZbVNzNkJqazkwRGlMc3oxcUdLZmZDZFptenMvMVVNbkJnNEJ6VlhGT2JSNHFZeC9MYnIrOW82OXluaG1HQ25Ib0x2Szl1S3FPWGFsUTdIMDFSK3ZUNHhsMUQ3Z3ZUR2FkRGxudmRJcjR1SDNranM3VDFRcm9iaFdXQXVpMXhMTDVWNFRENUgzQVBvRFpKMkluNy9FSStmcm5OWnRvNkN0THlpZVZWZDg4NzZydHpBblRlQmMwQm9VaVhsMlBUT0tMN3phMXVJWU1YeTg0cS83NUw1M0g5UFgwM0J4bkR0cnE4R2ZJZmVSRTgrVmtmZGhOSko3WTArMWhGYTdXODlINHpDcndYWFJBM05XWFMrZ0hGa3l2dlJNeVRrdzJabFM4QmlpdnhPMWtLVDNpMUlOZ2pwYUJBL29yOUg0eURnL1VxdXE1RGdLc1dLdW5kVUVuVnkvMno5Z3JSOTZTQ0h6Yzlrekk4WVR4WUNQbzdYMVVjamRjeG51Z2wwTHpuem1UTjFLT0lha3J3MnpNMDA4OXlUbThkaVBXNnNBalNKL1RYWEhBSituUnJHTGhvWHZvR05yY1EreUZVWjRTMklQYkljd1QwVHZPSWJuMzVONG11d3Bmc3A2SjNTUGkxMUV6cjlqNVJqUzJtbXd3UXlYd0xTNG1JWVp3KzZyTGZLOEsyejNBVmZSTXdQRnNjbmVPNG5JUFpGelR1NXNuckg3bjgxOU5Ud0VjQzVTZjRHeGF1d3hPbjNuTHNmVSswMTZUMmZQUy9kMnFxY0d2ZjI5MzUwMGErN3BwK0gzWGxXZmF1K2lwcWdiVm9YeEN3UGdEcEU4cnVtTnA0cnJUSld2OWpUTS9nMjlpL1Q0MVo1dWl6OVRxclNrNnVMN1dXeFZIM1BKdVRnQ3AxT01uNDdNR2I4Vjk0eEpHcURacnRjaDh3ajA4aXd2M2lja1g2MTZGK1c2TlhuKzBZdmdPeGFWZGFaMjM2VDZ2TDNLYTFxbytkT0xXNXIzZkR4TjNiR0cySTJlS1lVWWRYdmhBMGg1aVNTT2lWdUhRV3k5T0VnNWV1WXNjZFRXZnRBWWhSNnlkbU5WQW9kNnFZbDJMdGZDdSt6TnZSbEZYYlI3dmJrMzQ1Z1UrM2hLL25laXR0cjd0KzNiNHR2MmozUytRWTNPSG1VNmE0bzNtSW4vL3kwQkx4cGxydytzYmY3MzAvSGY3VlMvdTFON2U1UHhXNm5LdGNuWlZQb1pGdGVVZlFibTRuM3VtUVMvV0JiTGV1MURBNWkrdHJKMzdOZTlxMXJOKy90UCtYMWU4Vi9SYWV0cjQzMVdiMERHVFd3R2FHZTl5L2RYUFUxdkNqcmZtbXRHTytwSFV1QTlMejFOaC80cmpVYzV6by9pQ08vbjlTeU9oTzhBL0RqM04vaTBibEdWNzhJOTNhTE1keUh2M1hEZjFRTmU2R2ZmdEpZa1ppNTZORkNNRUpsN1Bva0ZxdklnZG1iNDNWVWRqZUc3SGcxMTQxR0grL3JWeEZnTGZvQzB6OEJpeHJGNk9nUm84b1BrcVVGc2pTZXBMbmduQkJ0UEE4N3V2bng5NTdWaEY0RkczUkVySkY1VWprL0NURmZnN3ErZmR6b2JYM0lwbUE0ZTZHRHUvZTc0cHZZeHd5Ty9rVHpxU2ZjdVY1ZTRuczhqb1pad3pudlkxam5qL1pvNGRORko4U3YwS09ScnRmcUd4SzQxNzNQc211UnNoaHJUZDllMGx0QmJUSS96bVRZNStGMTk2OFgranZtQjBIOGJJODBGSFNUSVhTbzFieWF4c2ZYTUNzeWUvUHM0dXlUL3JLbFhNMU9qckdjaDFzZVlSL3pjaWEyMWcxNytaWGhNcnVzOHk3SDNkZldNS1pmQ0VqUUk4M21YWnJxR2d1NHF5YW04bVBsWFZMekRHZE1LeXZqYXBoWGlnaGJ1bGQ3R2srYjBKUFRqSUtyckRXbVpSb3JCRnpQM1RyN2xSNEhSS0hKdFhOVGxMTWNqMThJQkFLWk5vcGYrNjNqS2RYSWFHZytXYTZMVzVpMUxhM1YraG4rRmx3K01zZEdQc0lnN0lubDhQTjc3cHBFR2dKUEpzQ0ZyLzdabjlVNktwMGJXUnllTVBMT1I5d0ZCZjVmTk9VSEhsYSt6QWVocTY0UHByTmtaTkpyNis2d0ttMU1mS3lHVkZ6N0kzYWpvdWNuaFhubk1jMSt6YUZ1aUhYdUVjKzIrTGhJOVIwcCtUOSt4bFd2QzNyK1BobVAzMTlnZWZ3S0hLYXhuK1J5aFU5QzB0aXQxT2lDR3Buck13Ti8vdE1aRkhUemdqZjduTFF6Z21XckQzZktDWjVxWFYydnBPZnlSNnIzNmxuY01hQUtkb1FjUC9LbGc0Nlg2SVZDYjUycGZmdkhkV2ttQUdwWGVxREo3YzVWdU1sOWZ3cjd6blBGamE5NmFSWjBmejRuMTVQRXFOK0xhSXNhSTVBNHR6WXV0RmRsYllYeE1hMFY5WTNQKzZQTTRvczdYMnB6Tlgzb1cwZXRlYzhkYktkZktFM1N0dUg3aERhN2pjOVphNXM5UU40N25memN0K28xeEhyQnJjMDAzNXVYQmFzV09kRndqSDhQNjNUNWdiRXR4OHptR3BOcUg0cEhZeDdSZWZOTklzR2tzUEZPQ04zL1R3MDBQdlhnQzNDMnFXMDQxckVtZXhEd0ZhYTZVai8zU013MEpuQjd3QjRIcjVxZTY2cWtuaGZGSURqMHpTRDNObDQ5cFNyM3JDcjJGN1VmODBEaThnK2RMbmk4d0Q1aUNsczNlUWFjZDVXUmxYakVacjhpWDZCWFZ4SXhKWVZrSDdGNmY0dEhEeHZzNXVkdURjVUVlVDRqZVBOblBSRDVKUVd1eDJ3L0JsOW0wcXZDZzI2Q3RhNDZkOVZNQkEvTHhqTDFOenA4aTAwS1U5NmhqK05KTTk3dVY0S215YzFFekdyUTVsa1VSc1N6bkFDbDd4KzQzQjUvd3k2eUxCWkd0bTByNTFuYjEwTmRHbXFmMVY5VjFrWHI5KzlrdHo0ZkZGWGFNMXB6WE4rK2pNQThMM0lVRjVma0Nsc3M4UlRqanhnbDl0UHN4dGVnbkFieEd3R3VCWGh1djVZd1VyM3UzVG4vQjBYQ3FjSStsM0F4V0g1TWU4eG1ycC9tYXRmZVFrWko5aVkrcGlEUGcvQ2hSKzVEN0tQS2UrWDJPWHo4aTgwelFUazE5RFhSRWw1N2FYTHJvRkgxbXptZDZrdko1MkpSclRXYTZqNWZhaWJsT0pwODM0ck1EUnVuKzgyWjZtd3kzOC9kdyt1VTUwYU9EWit0VVo2SlR4U0gvaGR4c2luLzgrdCtKbHh2WW93aDMrdkk2eVlaMXhtalMvcGpxTytZUlJOY1dtcXc4eURtcE56UFhJYzMwSWMzK3psTkhQMFVQN01GOW5aWE1nNHRxMkxTU2dkbzhCSUFMSXZsU0VBYW1wVG4yaXV4M2QvMmVYWHNTZWFYZXZYTDVWSlVlU05rNGwvMnVubzV4VVFzNEVMak9CVys4enVUSExOVjNEdXBIWHB2dWNVRmIzM3ZhcU5IN1BqNENCdGZ1aDQ0MmlRUnU3RG1BUE8rYWg1eDdXWndpd085Y2pQV2xQNFdBUzRRKzRhVzNIc2Y4REZDR1pmalBZZnQ0L3RGVml2emx0czg4L0hSMi9vKy85cnFBZDNtNzlGMjgrTG5pckhPZlNqRXY0dmlBSHd2OVAvOGNiLzcvWC83ZmYvemZMMnMzL3ZqeVgxLzhuOEh1bjd1UG40ZUYvNUgvNHg5bjkyTzkvNW5FLzFocy9zL1BqMkN4VzZ4M2UzZE5mcFc2Y2ZUbFA3NEU3dDc5OGw5ZkJ0UEd2aDBiUjlmS1k4NmVhUnhkQkxsOUF1ZjdlcGk0NS9BTXVnQ2FjMnJIVk1lczEyR2FWRlorM3hQVEF2MEVlbFp2ODNHRk02R29PWkE5WTVHN3U4ZXFsUXhpd0NBc0FoVHRzR21sOUx1RmUrdzZ4OEd5ZHg0c1g5KzQxaHRvTTZNSmlVa0VQOTZtc0thYlh4MWtrWGhEOGFiTnJYZmNRcHdDOHhYeUt1c0l2aEYzUDcrWjg1NHBuK09PU3M0WEVnK0p1V3dEZkE3SU13V0l4VkpNK3czcUZXWjBudWJZV1BiNzA5YlhKZ01YTlZkd0xwTG5hT1RQOFc1R1p4NFQrK1pKOFdOamQvTjUyVjVBZm9ZMWErZll2YTlRNXplanMxdjRUdjNzcUMxWTR5TC9CZXJDV2M3QTF6TDBLeGh1dGhsNmhwNUMvR24zdjlQY05GL3pnNm4rbDYrMmtobDV4OTgzODhHYTh3R2FoZm9BMUF5ei9UOTdmeU5QRlh6czcreHpKZDl4VWJ2T3JqdSsrUG1kbktReGQ5ZWpneGZwSVdBRDIwMk9tMHV5UGV6R1BWL2hnR1R2TzFhaXdEU29WMXljYTdzQ0g4TWVOUnlrNUhnWXhtbnJkUXIzd0o4RCtxcHMzK0gzcFE2UnNTTnhLUGRrOXRYUkJpTWx6UGRuNERvblkwdnZXOHZSdTZPR2tZYzZoWFBuWnIydE9IODVMNERPMlpUdGUzYVJGMXhhOHpHTCs0K0VYdmh0SGU2T01aN20xd0h2VVpMblhmSGpRU043dEhSTmErOU1lVjgzb3JyTzRCVnNKWmt1U3FiUnlmTFNtekVrMVM4SG5uck9YeUV4TmZsWmc4VzBheStPdmxMdE9Qb2VDajRFWExPR1ltR29KaC9EOGc2b0h0cmJiZitNRlltNy82SllkQ3Voc1h5UWtQd0J0eGtPeUw3ZHIzaEh0RGZneGZqd2czdjFuRGVIZ1Jwc2czYno1NC91TUhIUnQ0T2p0dmFlYlNXdVBXa09WTHBYdTZpdlVCM3QxZ3JiT1BMYXJiT0wvRDJMN1Jya2ZnSzdIdzFVNCtoT0ZUb1dnT01tT1V4emo5dWpYTWZRSHI3Vml6ZXBGdVIxN0NlYnkrcXd6OUtjcVpOOVI2YVJVNWdIT2M1OHRyTGVyYmFvdjhpeE5YeHVGTGtYTitNN2cvbEdyVUZmRUh6ak1OVmxCUjF5dk80ZlBKNmY1UjVXbWE2Qmk0QWZlZzVRZjA4OVdETXRjcWdQM3Z6T3pvaWV1elRXVW56b0RkM0JsWFNpQkQ1ZmlqM1ZSOHlqSThIeHQ2ODlNMndFWGYzOFkvSHRnTldvTVloM0wzN2EzSHBwYSttcHlqNGc4VUIzZFdDNS90WlpXeVFHT2cvVVNSVEUxbTZnamJZNFZaaTMzaVJ5dEluaXg3T0RZK3ZiQVNMekRRT2VpWnhIZzFoWjlUU0t0UjhnY3FiZTBMZXZpSThGTHN6WHUzOTdwdzRGK1A4Yk5ldk01L2o3WnY2aE5kNmsraFptZEo1UnZkOXRqcU93emk3RjZoZTlEcTczM2NjOER5anU0Q20xb0RIeklTbm8xSW05aEp1YXBiZjlpNEdqa2ZkcXFMWXg1WE9NTUlwSXpoYkIzdEkrWG44UDdXdStWWEtJcHlYK1V5V2FMN0w5aW1yOWgwdS9vNTR5TE1YN0Y3a0hlWjRSZW9OcDh4NzJldlYzNWZGbCtnNXkybHBVaiswcFhrZWRUQ3N3OG1KajRaR2NtNTd4cXdDZHdOdUM2cEhwUE5jSDNyQ0xtb3FuV2VlZUVlanZ1WGNvaVFtRnVscTA5dUpXQ3ZWRTlKTDU3MUM4c0tDaFMzMFZrbDZubFhnbC9PcVoyVG9IWmtEV2hJQTVIU2wrVnovNDY4bFQ1dUtGejJoZGJVZHlubXc5a1VQWEhjTCtQbzZzNzlPR05hUDl6K0xQQm9xdVc1MTUwdXRZb2FOV2VGem50VFFlUDY3SWZITklmckJlVVEwcmU3enJkVWVIdk41SDFpbDQ3cHhkcXFXK0Rkci84L3dUL2ZOd2JsbjlJZGQyZDZiNklrQ2puOWptY3c3aVVicEhRNXdJK2Nyam51SnIraDZCMjdIcTdCSG5ha3liZnhZOE9xZWJ6VURaN1FmUnQxYng1N3Z0MitLYlVQdTRqZFBndnBvMThRaUdGMDh5RHp4K1RzTDQ1UHpLOTZHUWQxejYybFgxdFB4VTF6MWtmQ1U1dyt3OHJPTTlxQXpmZTI5UDRuRmY4UzZDMk5pNUVLZVU2U2ZjOUtqYUI1QkxrQmlOekJVU243MVN2bEYzMHZDNzR2eGkzdlVhaVM4ZzNnMjlMam1McTdXem5LbCtDcENWZm93Zjk0Smw5L05QbUg5SzgvV1BkSGpvR1kyZmIyM3V6NmtIYjR0VitkenE5cU9BM251MTkzRG1ZZjk2SHByanVucnREWjdEMEhNaFBBU3BIanRVWjI3cGlsaFkxS2Y0NkZzYXJCVTRUdUNFbVViVFQxODN1TDNhOWJwQmhOSCszR3VIMmh2RlArN2g3T29PNTI5bVkxdkxrL2pmZmYrNzBIZWo0M0NjQjZvVnVSQWo5dVllYWlXQkdaNEhRcjI5RXJmd2ZYakU3ZVA4UjllSGE0eml4dVA3WmJRN2tWZ0xuWUVIOXhkU0o1cG5OU284WTBuT1AxRzhhdCtsTEk4WXRsL1B2ZlptL3JaNC9hc21wajJMZTNpTzYyajlnN2ZRbzQ4dXhPTE1hNStlTHpnR1gyekt3MlZlUXhWN3BtVjFhdTJUcCtGeS9tKytUOVljSTlBV25zOGRlMWk1VDhxK3h3cnZZbTh3M2Z4ejBMN3d5RTduOHpkbHQzOWJmdHNOQ3VkMzQrZWJ2V3Y4T1IydjMrN3pCZ3QraXpYUDVSSXZ2Q0wzQWVyTDA0eC9GUW8rZDl1TVQ2SUtuNkZhY0x5SHcveFpyQ1k1cHkxbFZQUW90bHI5Q2ZNTEFKOWpaV1NNbGI1aEdTMTkzQmdaTTJYMDU3Umg0ZnMxdElLbVJoWlRlZDBWdTE3Zm1EU2lQOTRYekF0ZDdTU08xbThNRnRTemdPdU1lcWkxb2hvRlhLODkwL2Y5WDVNUFh1UWNkejlYOE0vK1RQNm90bzRmczR6WEpsM1RHQmYvYms3dXhXZStRNHhiRmtGK0NCeFB5R1c0anYyV3hhQmJqOWJyenlXOFQxazh5ZDVGemExblcvc2ZpOWZqWnpBbmREenUxTFZLeHdMK2h1elpQNW5YK041RlFjcmVJNzN1Vk9UNUZQeHpOVmxPemJ2YTNIMU05YkdualJwWTYwZCtJOU5wbmZ1YWRlVDRTZmV1LzdlY0hoM3o3dGg2YW5QTWZMRHVqMGNXRCtvZDVvUDhEQzlRZHEzbzRFWDZ3VE9qSmZpTFVIOVF3THJqYTA4cnlJTnozeEVhNTdIM1FQNi9vS2QxTWVaemkrNlZVNnAvOXJJRFBmZXBUc1pJeFZXYTRybWZJY1Nldm5rS2MyM21VY1BUOURQM1h1SGVveGcxN3IyalVuL0h3YlJpbk5zTmlMTWRGRlhOZ1pKWWdYdGF3L2lubmdZMTVWb1l1SWt3aC95NDFjaDAyODN3NEprVHFDRlJuUmYyUFl2Qys4cHhidmV4SWhyckUyWCsyNXlISGtDT2NRVFA2dHdEWlhJZ2V4Tm9janpzVVUxeHo3eGVKVjEzNjRnMUxyWU9VRCs2NXRNVmRZSXhPcDJ4SFd5d2ZaL0RJVnZQS3B3WnRUbXNuNHhEU3QrajZBc0xkWWVmMkY3TkE3dS8vUjBqL0xxelAvT0hsZmNWR25FZUE4V1Q0aTNXckRUdlcrUjc0QzFQS2ovTk5PaExkUGVEeE5PZ2QwUG1FL05IcDNHanlGVjhqbCtEZ1BrNDE5UUl5SHBJMW4xZDlkZzZlcURqTjN5Z252WjZHc0Q1OVpxeUhnN0hCcVRZSm1mZ0tLelcvYXVubVU3eVRSY3BpdmUrbWY5NFg3MVY2RC94ZU9za00rOUxzZFlpRnFSZS9nUTVGK1dOa1BNMjh3bko4RWZRRTZON1ZyWS84VjZicHpveTNuK1pQOWxnb1grbkdwblF6OTZ5WHZYT3liQ09zeHFjdTR1YVVxbnUzQTBma0toVU8yajFKSTltRmR2OUZIUTVhcTZQU3YyNmpuQnQycnZkWTd0UDlVRlJNL2NEcEwzZHJOLzVDRGVONGthakpOY0xvTnhQTWplNG50eGdvZmVyemllR3RRUXRWT2pEVTU5WXNoY3pmVDFqVjg3RGtkUVl1bE9qWVhpS05JaG4rNEJyZFMwVVhrOHBZaUYvRGU5TjhNbG83UUpZZThCNW12dlU5eURiVHdjTHFuZVgxZUtxem41N09CL09nbHAxMk9HNzgyOWZEL1BWNkN2bHd6Qk04L2ZaY2RoUnRqQW52M2VPRTNYMXRCcnFtN0ZMYkd2SGFscXJmNktHMHJVTVpmdEhXbDYvSW5FbnVmZXhlZ3A5YlZoWCs0TmhjYTN2d010TDh6Tk94R1psZkhyd1laMUVPRFlVcjB2V0VYeG44ai9CTTZuWDFnRy9WcWxYZTMyT0lmNTNvdjVVL3JPc1J5ZmlQK1hycDkvOVpMaDRPUTJuTDZEcnpITWkwSWtFZmEvajNKbnFhWUNhQ2NXY0ZQS1JueGhaUjdKSFExeVg4ZVhyeE52bGNVY2RYbUk5M1B3TnZJV0FveTlnNXdXT242OVpTeGMwTUY1UG8vUkZvV3VWaitHUjFsUk4wR0VPSmZ5QVVvenc5dVAxOGY0ZVc5OC9pK3M3QXV4OFdXMWFMZ2NvMFIzSTErblh6RGNXalo5UjJ3R01NdTJyWk5lZHY5RjZDemxQUStCN1hNLzViY2FmYjc5dXlEekdkcmdGM0I3MWRkelFlWjFqc1ZtdlQrQ1gwNy96MTFiaXAzcmtrZmxQOWxOeTdmdXg2V1hjdC9JZzdnYzhJS3R4UXYxdjErdGFpV2VDQnhmOGZFSnJmVnhiNHRGNlR4Vi9mTTg5TU83L1BxOC9mS0ltZEJUNGdabldrengvNkRhWGtlWkp4akxQSTRQSWl5MWVzOHUvczAxOXBDczRXTm4rNXFMbWttcEgzdGYva3VXTWVpaEtlRzQwL0JTdk5PUGlQWWRMeXZtQzBGYzc3WGg4bG52ZGtmTVdiLzAxaVVueXRTYjIxeGxlTmlUNU5zTnVjYncwcmNtWXpVUFB0R0pNOGJraFhrOFlMOTlvREJiNkgxNTh1cytYRkQxM2N4M0JjMkRyM0RQNFB2N29iL1FKenZWckdLOHEwL2pOUGtQeWkwdDhsVXorU041bncwVk5tWHo5djBtZGl1MzNBcjZ0WnJ6VEtZNEozUitINTgxaDBPaGI0OGJlc0dqdC91Sm5yZkhZbXZRR0M5MG8zUWVZRmlpZnk3eC9uL25RYVgzQWpBTkdzSzJmdmJUQVdWd0Nma3dOUTZwck5QNmZoMlhxRHM4OXc1cSt0M1hOdFNjYjZOdXZyYVVMbW5XQTY2VGVrVjNHVmFJeDllWVRmWGY2SHBWOW9lOU80bkc3MkcvLzY2M2RBc3pjSCtpaUR6L2RIQ3J5bUNqRHVOWFU2NXNJSElGc0g2RGprOVVkWnVjaDIxT3Q5SkhjZG95VThDTnVKVDFqZUs1VkYzcnYvTnZIemg3anZkQTZDK1V4aVBPTCtrT01Vc3cwVlIzd0ZtcWwxVG9wblRud010YWZ5SkZqZWo5LzBQbjNNZjcrYlRsSTllQXRuWE9zM0J6MHM5UGZHSS9mR0krL1J3ZmdPaTRXUEFxcHYrK2xWejFvbldiYUVOTWo5SmhuSy95OTkzMTRIcDVYY240b21SWklYbjhSdlBMSnZwL3JzM0o5Z2VtVC9kdnIxYjBsZFcrcWZlSUcwendldUo4akZXT2F1NS9yc2puYithVC9kWGYwMDdXaDlyUEY2OVZ6OGdGMXYvVU5IUGx4Rkg5TVFSY0RZaDhQUmV2Y3o0ZnFNSEFORTA4OXJTNXFQdUsrZmZEaUp1MzlnOWNYcjZFM295QUZiN2lrMStuTUxhdmZ6L1I1QzF5bTF1NitMbnBSRnhmNjlPUjd6Q09aNnpIb1U3UmZTSTZ6OXpUTWZkUzQxNG1RaDh3S3p6ZGczbzhrVjhueElwbkhVSUx0c0VFMWpQU0dwMzc3RkU2bVZNZFVySjkwd2J0bzVhQVRHYk5uMUZCbTRKR1I2Mm15L1pSeTNNZ2VUZjJwV21sZkc0cjlFTzdmUzhaMVJmMmJldXpmbytsRmIzRStWc1BRaXdONDkxQTNFWEoxS1YwN0dWeFR1ZjdrWG1yc3FFOEU2N2VXWU9jcWE3blZQWm9INHFnTHJIYkdzNEt6TXQvWHFkK1FSekZlV1k0TStYcmNTc201d0hQcG05cEJySWJZVDQyTll3ODNySmJJT0Z1djIxN2JpWHZ0d3U5U3JoMzBOcjNlV3k5eWlNdDYxb0hrL1FMbktzSnQ2c0hrWjl5c1czVnBuaWU4cm5zb0RQMDBaUGtDYUx5RHB1emI5RFh1TDE1RDF6VE9ieXltdThBcGJ2dkhxakZXTXIwamozbFlDdG9OdWI0ZDJhZklHcDVlOU5WdjEyNW9uR2tLOTcyRytVVEhsdDBydmQ1cjY0L3A2L3BpVHE1NzNkTzNpM2VRcmFGNzhlZWYzZU84T0ZaWkhTZHhCUnpDMjFULzltZGJMLzFNNzN1amRjdXY2VEpmcFBWWldsTVV6dGN6LzlrZ3ZuZjIzWHUvd092Ynd2Tm5jWHByaGFldklSbW52a3F2MjA5OWVON0N1NmRjUWFsM2ppODByY1gzTFB3OHFjVFE4SGZkOWd2emtON3pDdTZSdno4WXEzYW4xV3Y3YStFNzF2MFUzb2Y0cm9VNjlPcEdERm5Nc1lSOUFXb1NiRjlZVUh6RHVPZ2xrTlg3WUczeUd2cnFCK0JGNkJxLzV4M3JyU2NIaUJGaVN4T3dsUEx2ZHAzVk5PbjdwZXZqNEptVDk2dmZDK3NrZjc3WDFoOTM1ajZKVFdZWGU5WGxQTWkwZlNTMERHWjhuS3pNWXpYWDNjdjBCc2NGMzFwSHdKTmM1KzRTZXRXbWNmVE4wL2ErbG1aTnpqZzVGOHlJN0xjcFJxT0RIMC9LZkFhdS9SWVdtY2J1bk5ZOW1PNUJoclBDa2IrT0dtNm0yMkEwQ3Z3aTBFSnRVaS9MOXN2OG5mV1g3bXV5MG5NTmREVzAvb3FNcnhOYk1kWE5uR3l3dlNMNVJpUm96VkhPS3VXVGhMNDZCdzRZOWJVajM3MmJPNmpaL0N3ZTBsR05vNFA2V3c5MEFTdjhGRzU0SkRtMkhqcHh0SE50cUUvVFoyQ1lJZkw5amowNUNEcGJUQitsYkgySjN3ZStTSm0rSzR3WjhGYWg1OVRFTkJiYmxlUG5KYlhRNnRjbXEzMnJXZDVPOXNhNjNqV3duNHB4clJvZVFEOTdUVG5Pc2hySkVyNFQrOHErcGx4L3JaN1BoRHllSU1PZTFSekRQL2pmOVNqSG0rOXZmekUvajJ0ZGZyTVpZVFE1RDJpdGlaMGYxZDRzc0o0dmRJb2VuSC9YdXJQc2ZtZXhGV083SHpFdGRjSExkRGluNXlMOUhPOEJYK0QvS3JsbFlyOTRzTkQxRzM0Wm9LbEs4MW5RSUtOYTVsYWZ6TkhRVjZ2OE1lcjV0dHpYNXZtODc0WVV6dkx4YXl0dWhWNzBJM1ZyV1EvQ1RIK001TGNWTmZrQnE2Rks3b2t5ZUQzWlBmSGdyL1dOZzVyblo5ZVIzN1grMFRXTmhQdldDdXNkOUcrOGhSNDVkbi9uSXRES09HS1VuVTBieDhaUnJ4dEZBZVhJTEhER3k2QStCUVBlSzZMcmkzTmtTUHhBY3FibW9BM1BCR2U3cDJHb3l6RHNWMFh0M2pyLzNqOSs3eCsvOXcvcC9lTzN2MGVWdjRldzNpdHc2eUUybVNaNmJPeG1kVHcxNnN6dFc1cmRDRWQrYkRIK2lCTDYzZUVjSTJNSnZ2ajU3MVlGblc1ZWUrL20yS3VLOTBMMmZjQnRYdVIvTEtlTEdHN09rdlV4cXB6SGdXbjh4S2o1UnhCYjZiUFBOMHU0TnRONnZaSDNXdWNiL21VNzNwdWcybVc1cGpubFo4STFGRjhsMTIwZWdqU3JhNU5yUVUwVDIyRUlPdVBUck84UTlzeHl6VFIydmgyeDFnOUIwOG9RYzEydW44WjZNUWpXUTRMYmVvSlJ4UGlwRmJFN2VMMWJFUzd2blc2aFp2ck0rU3psZ2Z4TVB3K1orY2UxeVY3bGVkdE1PKzJHejdHb2MwYmVBZGREVzNIc2grZ25VS0duRm1IRE9vcmVOZzVxTnF2OVYrVTlqM2xmczY3bmNZNlBZaDYyZEIwSTNQSU0rNVk4Q1RPbTRKbFJWN3VxRXlCTEYzV3JNcytGVEErRzdKTzhUdzd4Yk9LbHdMbFlZbnQweG11cjZ2emljNGZoSGZIQk0wK0hRSzN3amYyVmZnSU1zem1EbWhrNUQyRCs2Yld4VFRCV2t5bEdvd1BaYjhDZlpXYUkzcVE4SnpnSGJUM1RDSU16UWlLK29lY0k2TWt0bUQ5SWcvSTNuNHdia0srWmdBLzlUTE9XNUd6MVZheDRuZHB6Ym5qckduVE1CTjBCOHdRNGRhb2xtOCsxckw5WEVVUGlPRXBjbTh6aDhiL08reGY2STlhNTdyeWE4YjlyWC9uV2lMN3B6QitpbVhqYWhHTTlpM3J3YVl1dnZYMTJMNVhqMWdKL2NSYzRWWjFNQTdQWERjaTVULzBNbnVUNUxPR0R0UmN3d3Avd1pTTHZDVEFXTmM2dmlKeEJDVTZMdnV4M2F2MmNnd3lmemRaL0NlYU5mUzdwbVphSzdYNlRhM04rOHJ5UzRQbGU4UHlXczFKdE1wLzZzcWRrVEd3UjAyWHM5b000NDMvOUpYREJ0bitrNDc4TGQxU1NKMHJGTmN1TFBrTU5YWnBpZjZNUVQyWTVYLzk4NFRPWDVSc1FXM2FIdXpMK2ZNYjVOSThWdGVEcU9MU1dWbTM3dGZCOEg3U2ZKM3JvSFlzZW5CQmJnMGNaNk5scnpKc1J2WWo1cjZoWG0vQjlsNXdKRGpwKzVUNzZudHBzK0hGcjUwR016dVA0ZnVoREx0ZXAwRTRjWlY3bzNxSmNlMVhlNDFGZkJLaTVJbkhRV0ExRGZ6MUJVanpFbTV5SXZ1TEZreDFHays4WC9ycVZmbmlPYWpRY2REcEkxSG1PTG1xVzQ2QnIxbmpJbnVkcjFwNDhkLzFuSGgyODlVanhrSlVXK3NGcmErL0F1MjNGUmYzY3JFNjQ1TnJERWw2U0RCdG5nUTVSY1EzMmRqMXpRdmFSWldDZW1oUkhiVkJkZmJMSDBEUG83Skt6ZjE1OU5ncDhwdk5RY295cjlSbXVQR1pxMTJQSFJaKzZ2QjZsdGxKWFBSMGNOTTY4OFFORS9hUkVIRnZWczlmeVJBV3RFYVhFQi9FejljYmNxK2JYWEp2Nm1QeTZhMXRuM3pTV012N3NqL2psVjUyWnd0a0pkZXlLZTk2ejhhaXM2NHAxK2lmV2JiZmVldFFBYjliclBmT1pQWGZJYTZ4dVAvVFdJMXF6aktxeDVqZjdJaVJPTnlhcGc1cG41a2MwYzdPWWtPWTNaQzBGc1pVNHFBbCtBLzZpY0haVzkwUm9MckNrdk5tS1dQeWhIS2R1RGJiSzkvU2hkeUxWQzZubHV5dU9lOVg2ZTlCM25QemJXWThpYnoybWV0YW91UUw5NFZnQjdIdDVMYmh1cmJBZk9XalNsQjJqVXQwMThacjJxRUtudXY1OTBsNmM5ZVBwNzVUM0FXYzE5dFk2ZnU4U3ZhMEJqVnZQQWNrVDE4TzN4L3RhamVJY3ZWK3oyZk4zWCtuQldKWVhTM2d3OXFnUEJmZFd1eHYvVmZhUmIyQzg4dXUrNUpvL2E5Q1liRGdvMnZrcDdROTRhcFBrR0lDbENVUWVqV2FsZm13bHBUV05MczlkcU00SDhBVXR2ZDh6Y2svQUVtMEMrZDZ3ZVFwOWJUTHpZeVB4MVNqM1NhdS96MVQyYWtyT0s0RnpSTzVuekhWaHIzeDZlOTNDR1FYNGNqOXU3UmwzZy92S1FWL01RYzBEOVl1djlrRzN6QkQ0eHE3WlVqeVRZaHBGTEcwQSsyRi85NEdndHJJc3pnSGdRd0F2cGRlSlloN1haM29xNWo3eHRDQVpRSXh2UVc4dDAvdWMwcHBxb1liWU1jYlRuTk9TblpkMDd6YVdqbW9kQStxdlg5WHJxMTlUcmJtUENkamtYekZmTXZ3NTUydTdYV3NQWE96WUNqRWRnL3dld0hOdHNpVTVKOU9zaVdCdFFuK2xEMzRNTkZjVjU5Qkx0ZWUvd1RSRXdGZU1lejlRVCtoc0w2N3kycitzWDUxNzJtZzVmMklzMDFvd0x2SnFvbG9KelkraTZ2UHdzZmR5SUxHQ3Y4WVI3bVM2SEpsdWh4OWJaNHlhbVJkdzBZK3grUGxMUEhLK3ptbmRGcnhaWXNDenpnTmJyOUJLb1A5TjRsWlJkNnl0Yi9IaU5SSDh5Y2g2eXNlSTVwM0x3TzZuNUw2OTdtbytmQ2Y1ZDEvaDl5WjRZUmJPRmFTRndTQytNL1p3M2RmbTROYnowVGhNWWVlQzRETlpOaCtvWmo0WlgzYW01RnBhL0V3cCtwdFIvbStadDlsRDJ0cDFOTGJyYVcwTDhWSG9xdy9VcWlycWc0VlljVUhyZGc2S0FCOEgyaUpxa0RwSTJaUDU2YVQ2bG5tM3hJQ1BNNkcyVG5rN3dIdWt1QXQyTFRqemcwdGZmZEEyWTJlYWVPNUp6T05adDMvQVhXc0ovcGUwM25URWFMVEZjYlFzZmdjZFd6K2x2cFhjbjdObldpOHdUNkFYU2owWS9aVGkrVDFraFI3WlU3UWg2NTB3bjhRNGlqeHp2S3V1Q1VEdFZITk5pK0lTbUQ0Wjg4WGsyUDBEZVY1c1d1RHg1VXoxZFlBTXN2YzJNTEpXOUp5VE9wdWozRU15OHdGbC90YWlwMktXbjBudjZleDUyZDZlZVRsR25xMDNQcVkxOS9UMzEzUlVwUmVKb2tUMDc2akMrQlYwNnhxZFBZcVp6aWYvTi9RdXZ1MStSSTIvaWo5clZmTFhhK2ExUExhcVhWdmdYQnhCczA2TW4zWXNkaVA3MWN4Zmd5K3I2YURUR1UrUGN5dlR0S3g2RjZWODBUei9hUGZoTzNxVmRhYlh4U1EyZHI0NlcxUmUwN0FTVjIwZUF2WGw2WGlhdW1QTmVJdGtMQXN4cW90ZTVtUFYyR04wK3A3aDhLQlhndzllMm93K1RHUHZtNmRvRUk4TzNyVDFuZVI3WG1ja2cwTzkxUFU3amFwcXNtSnZiaEVXdFJqUXZkNWM2QTh1K25qM2RCdmZwcHZEMi91M3padXgxd2ZXTnZzYmxDcmkvLzg1aUJwL3ZiMjN2UEZVY1lXL2Y5cWFrZWdUMHhya25kcGI2ZDljK1diZnliWEoyVFF2K3d5TGE0NWxuNEc1K0ZhVkw1UnBDc3BpV2E5NDFPaTA5Ylh4M2tQR2NZRDIwY2Y5L2FmOFBxOTl0WGF1UFdvTWJGNXZVTUtiMkF4emRQQzdxM3ErSDdtMkg4a2h0eVJIdWVYOVFmdXZUQ09RYVN3Qmp2QitYcy9qU1BJZGdCL0hzYkgxU25BTjBydzNjczRnNVZnWDh6SG1mOWNXZFlDTlhjRDAwcWhXY3hONDRzSm5HVjZSekQzZ3NzdG9wc0UxWkxGWExtbzJSa3VwZm41MVBHcG1maW8xdGVSeUg1YUMva1ZudFBNMGEvVWVHdzNYeHRHczQ4OEZIVHpOTlZ0bnlHVlI2Zm9XYXNQUmlsemJONE0vY2RmYSsrM25ZS2FyY1BmWHp4dDFMcmtVQWEycmdQWU9pYW1FUGluSHAyUjQ1Q25KbzlMbjNMdGNYZUpHSDBTb0plVFlHVVB4MVl6M0d6c28yZ1YyaFphN2ZLMzI2SnJHdWJiK3RobUNUaVBVQmRVd2N0UTlHWThkMVY2R1h2cDYwTmEva3pYRC92MGVxRkhESWZ0UjdGZjdVSGE0WDlPVDhQZHFSUExQdWpyUzI2eG5VZkQySVhzZitYay93cXFSL012d21GM212VzFWNjU3ZXFiVzhVeTZGTmNVMjVoaVFiTjc1Z2g1cXJqMHBhTzlVeFp1NVZoakRaSjRpQjAxRTNac0R5WDJrL1FuazV6VFoxOWZZSHRmVnZBcjlPSWdLdUY3aDNuaGQxWSt0SlVhUm11c0owWnBPVlE5TkdnZEFNVzNWdmZSZnlGT3VrZE93ZUpENXRyeFdjckNrZU11WjkxeXVYZkgyZFA1VkJXZnBQay9HRVhCSEpJL3Zyd1kyaVNzbnpVdU5JMGNEUFFtSWhiTyt5YXNVVDQyc2p4NUdwMzNlQjV6Tjh4cVA0TjJVcmJQam5NUmswMGIwWTlKdS9SalBGR05RemN1cmlaV1F5UXNmNVc2VTk5emtjSzlaekhOWGs4bTlHKzgxNWo0OTEwcDhqdUFjS2ZrOWZjZUNsdlRkendhbWtXTFZhbndDaHltdTV4b2VhTUtlbG1NVDcrcDBNTCtUTTNEb3RNbjU4eG9YTmZDQU4vcWZ0ekNBNEtWbVJyYzhDYmdQL2VWYWVoSi9wSHF2dm81VHFTWVE2TzlRL3BUbW10L21uaFlrMTk1cnBmRlBxVVo3dmIyNU1XZWFSaFdhRTFXYTdiWDlmT2lhTjZ6K3BEejNrNC8xcFBFcU4rTGFJc1lJTk1VQzZQTWUyZmhrSG80Q2YvUjVITkdhYStHWG4wVTBYN3ppamgrNHhxR29hOFUxWTI5d0haTW54YnZNMTJYMm9CL01MUHVkRTJmY3N1akRqTURmRnFlNjZxa25CWGhuWml1bUdwVnljWTE4REN1cEg4OHhKS1p4bHNHTjFveDlvbyt1SG5yeEpIVGlrd1J2L3NZWllvZEhxbi9ZM3pHZHVvTVBtazNCQnR1VERiWjdITHVmalQzejFaSEJiNGJBZFFNdkxPcnB4SHg3MW43YzBtckVOS1U2bVdKdndiVzNENDNEakhvcDVUa1QvZitDbG8ySGpKMUhPVmxzZnMxeWpsTjNtRHczbHBMRnNqYm92WTQvSDVkbDR6My9OL1lyRXZra1JWM1oxQ0Y1dlJwR1ZicENMdFJUamF5ZkNoaVE3aXI1bTdqRXVSYWl0TDlyaGkvbE1kREJpMmQ3ait4MTB5UEhzdXhGTEl1dldYc1BHZW5kM3FQTWU2eUxCWkd0bTJiek1Vb0MwMXJmanZFLzZRZFQxcisvNHhWemlSMWpOZWViOTFHY2h3WHVBdVA1aGlIbHVtVGNPTEdQZGw5am1ad1RXbkR3NDhtVThocXRGZE5yNDdXY2M0Qk9qYzk2enNqNXlkRDZXQTBQSGxwUDY0NFVEeW1oSDBkZjg5cUtnRE5ZRDYrMUR4ZDZuOVZyYU0vOFBuZHdnUkhtdVUyVStjOTArNUdqdGhKSGpYYjRNM1ArQVErZHpDY24xMzI4MUU3TXVNdDgzb2pQRGhpbCsvdG9wcmZKY0R0L0Q2ZGZmcDlmZXFweXBEb1RreW9PK2Eva1prTTk5c2QvSjE1dTF6cGpOR2wvdkV0N0pGdSthcTNHNjlYY0k3RXUxK1UyalJVMld3bkg1R1I2clhhbXdiWHd6TmJTVFVVLzlHT0pseWYzcUFNTm00TzNhQ1dlQmw2cUpGOVlPL1lrQ2xTak9WQlBPKyt1N25iVXdFZ3BtNGVTUE5nS1BaQ3ljUzc5M1ZVZlYzWFFhVXZpZnpMV0Y3RjZVUXU0SzNLZEJlM1NxZDU1ajRaenp6UVdHQjNwSG1lUDV4NXFuWVAyYTJOSU1iaXBnMFlOd0dMeE9yUTJJWG5lTlErWjRmUWNxclYvWFF1NzhpYkpjWW5VbC9qQzYrK0d0Ky9IK1hVM1BJZXRDLzV5NWxmQ3ovOGZDNzNocnkzVzc4aDlQYTkranZwa3I2UDlEREV2NHZpQTgyYitvVFhldnZ5Ly8vaS9YOVp1L1BIbHY3NzRQNFBkUC9jZjhUWnk5eCs3ZjV6ZGovWCtaeEwvWTdINVAveW5pL1Z1NzY3OWo5MC9VamVPdnZ6SGw4RGR1MS8rNjh0ZzJ0aTNZK1BvV2prdHFtY2FSeGRCZVNPQlZzaDZtTGpuOER5SW84TkFjMDd0bU5MbmVwMlJRclo2ejhyVDZBbUZ2TkZqYXI3ZFkzc1NRa29JUzVRc3IrWWh1SndpeGVOL2oxVXJHY1JncjdRSVVMVERwcFhTN3hidXNlc2NCOHZlZWJCOGZjdW9QZ3NkMnRxZWFUUXdFdXpEMDJiK2MzdVlmTVJHUkw0dlFJM0VSZC9lSUV5QmU0RzBTdkcvYitaQWgyWVNFb1AxTmdRWTdkcmFrL3NncjRTMWtkbnJZWkp1QzMyV2ZjOHMvMzcyR1lBNVRKbTh2NVZmdjA4cGFzMGxuZ0hFNG8yRkRydkE3b2RlOFY2MjJXZTVmRHZBOFBwVUtqdWZMdnRlZDl0d3N5a1lKVml6ZG83ZEkwdVBoQWM3c2dVSmNOUTNrQlJRV3hEU3ZBdFVQRWozTTBveHAyOUFpWXhEYjBQUDBGTUlnK3orZDVyVzVUU1B3VlQveTFkYnlZeTg4KytiK1dBTjBvYUo4RXhUakJ5NjNMSmpMSHVmK1hqbXY3dXo3VFhtN25wMDhDSTlCUGhUdThsaGNzbGxLUnUrNnoxcjNiNVZwQ2o3bnJrOWUycHo3TmdBRlV3NGpHNFFaNWI2VjllK2xsMitDM080dXI2NERURjcvZ3lLQkhQS2ZyMzZ2akVLOGxacXRtMURpRkE1UHRjUXBtejhSenpWdXJyMlJRakE3eU5ZR3FGSHd0NzNEcCtmWlB2Y084SVI3V2w2NUsyTThkUnl6ak9RQ1ZMQ3dqRjNmV3pmWEZkUXdvNG5rVTliZXZsbnBybDFHaTJIdCtKZWw0UnRaRjVQcmlsV0ZQS1R5WW9KSWFmaWRTbkVPSmY0RW8vcjhwRFJzZld0eFMxNWI2UjhzaW5YMk5MNzJYVVdZT0c4OWZLeVhaYmFnelE2RzArUnJpUlNBVGpzS1pOWFlNOTFNeDB5S0xXQWpLK3Zob2NBblZaMHJ5WS9vKzFmVHcwUzE5NUdHUGFQTVBLUUliYTFZWjhoeHp2Ykg2QTh5bUJKRkdwMUUrcWxoQjhnVlFnbGdIbUFtcEFPWUxXNS9ZaEZDUFd0MEVrZnNYWk9ndU52WDdubDJZL0Z0d05XbzhZZzNyMzRLVWpia0xCN0g1Q3pxcnM2T0pUK3ZuWFdGc2h1RE5SSkZNVFdicUNOdGpoVldNZy9pUnh0b3ZqeDdFRGU3UURSc2ZEV2xJSXdpSlZWVDh2UFF2KytmY250a08wZUxWMldHdEtoOHFXc3hNRy9JNE9CaWZOQW9EMU5KOVpvSnBiQ002dGVMcjFLZmtmdDdaTjdaYm9aczkvajBIY1hOV05XK2lRcEthV0dzVEp6WmdXWXdlaE9XM0pQWUprZEt3QkJFc3FDODhDOGJRTTB6bVRuU1Zwb0hRRldja2V1YVhvQnU3MDUzenZVbG9UY3UzZmV6TjN1cE9GM2gxOEhhV3Z0MnVNOEJsSkhCdzhwaWhkSGpZOXBpMG1PUkl1QVNzb2ZzR21wR0IwUHZocXRCNGlsT1FCRHNGSThiWVcrdWRyRGZJdUIwZ0R4bFlmR1N6aC83T0VlSkU2NzErWGg4aEthZmhGcjFZR0dVcGx4R1l1R20zR0xSZVdLaFRaZTJEUHlPSVB0cjJkcWR4V1IzeDhkRXRzZ0M4TDR4Mndib3JPbnduMllIQVoydHoxd3ZYNzZ2dHFDZTV2RXh0WWo3d1dvRXRTNklaTVkwV2o1WHBCMzNPS0ZmdlpVaFpWajhNNjlDN09GOGgrWGlVd3h3Z3BZSFMvMDlzYzB0K0VmdEhXU0dtNG9UUTVvaGR5T0FsTFR1M0Q3N0l6dkh6eXdmSGk1VXdMTXg3bVdGWFIrVnRJenRIaCtGdHJpK1p5QXR0TFNJODlzRDU4bk5TVGV6NExQbzg3Y2gxUlFpUUtndmRCVUQ5dGg2R2lUM1FjdDhWSzRGdDMvU3FWbXliNUpQMmVaWks5NkRxV1hXNHhORU5CeGZnMDFzOFBua3NYMmVTakRnajBiek5lQ1JDbWRrM2lMNFN5UEVuNldUcWpOdEdpZFR0dUI3WmY1VktUUVFzbUZuT2RPVHJzQ0N5eEs3OFN4akhXb2tmQzF4ZWxsVmEyc2Exc3ZpTThnUGhuWUdlMWpUMmxFazNNeHJTNlJCcTk4Si9Ya3poZ1ZUNkJoZEo1SVJhSHZxallWejJDVUxVYmQ5Y3lJN0FlaDEyYlM4K3ZWZkJxTi9uaG45TFYveGJzUTE5Nmp6OGZtTUVpaFhFTGdtWTA2anpjWXhGdUNWbVlVMjlTVjc5TlV0bDVVODI5cXRjSlp2U1RHVzl4UVFyK3pqejZzZm9TWFVuSkFWK2Y1VkxXYXM5aUtSYWlrTTlWL2dud3hiVEZrZGtTZTFnT1pLQnhINjNka0hBZFNNdk0xbjQxSjVHTjdKZmxaTnVZcllZMk9OM0ovVnhmeTk0REUwNy91L3VySVJOMXJtd3JYRVdJV0JrR2c1NHBRS3lJNXAvU1ljRWlOU0ErZi84cHhxV016d09zeSsraEQ2bDB4K2FweERkdUZTaWpCbGMyUUNUSVV4dU5ybmRla0puUmZCc2hVSVdiUDRvSld6T1RkSk8rUjEzVjZmTStBV2llOVRsWWpTMlRtUmwyWk9HN2hKdGF2cGVkZ2JRdU1UQm80WXZaNTVMMGMvT1ZuMWhnZDh4bDdEekNHWnJSM3VUVXd4R0RDZXF1MGM3c3ZWOENzMTZFbXdNOW1aaWtGNXptSm04R09Wb3VTd0RSZUJsUTZlZE16alhPZGRaM1ZSOWUwbmYzSHpGZ0dsWGJWbjVUR28zTmVyRFYvNHAxczM5OGJ0QjU3WmVITDFzaU5jWlArUHBKdmYwQXRiZzcyekQ2NTMzWmVzd3pVYUlmTlVlakhZTFczY3hHbkNlT3QxNFVjcUFsN1FiZldkNGJVbG1HYy9QdWVXL0t5ako5WnY3UzllSHJTK2oyRlRtenQvdTcxeTU3aFhPUE1yR2xUVkl5REEzTzBtZGdoMUE5WlQvQnJuVDNoMW5uRW5zZjQ2RUwrQURWc0p2SEs1eXFjSjZ3ZFhHT3VjNnBiL2s1eVNJSVNlZXZKbVZ0RlhQNmMxV3YwOTlXa2duTDNTTXRlZm16S0xFWkxycVAzVERvZnMzMExiSDR5S09RZTZxd3NEeFRIaDlWelJCa1dMaUd5QTdrbjFXcHlDOUlMV1diNnQ2OTFuNW5MK2tGUGx0dHZSUi9UUWkybXh2eCt3anpQOTZIb28wYmNYRkhEZ1Z4S2hNYkIrNkhQbXNOanh3L2NKenRMc24xc1ViVFVIOHdmdStaalorOWxMSmpOajYrUC9QM3oxc1RWL1Z4S1k0WDBYUVJuUGg5aEgxTERyVS8zN1pEWnp4endJbHNUeVdQUDlEcUhXb1VaclVSS0FyY0VuS0tYWGEvVFBBU2RLQm0wZGVPRFFaVEFCcWt6T1dCNzlNUFRKZ2FyeXowMkZnK2VtYmZxVU5MeCtWUHFuSGZuU1NaMTVETExRQ1pGeVdRUDZCd1dlb2J6S2E5ZEN1OEE5c1JPbEVDY3hkL0I2OFAzSk5TZXFMUy9IeHRORWVya3hhMWtnS2gwM1dDaDk3TTZyVEJQeWZOTTdKQmFhY0Y5WGM2QjQ4UHJJUkNrbkdEK3Jmdmh4MVRmQjVDMzlTTXVxMGZQeVVoNGh1aE03WkpPSVZpZ21ST0Z5dTdCT21tUWU4Y28yRHJIaDhkdWorMytHazlCY21ucFBqclBIejZMUHhuRFBtckhWWDR2THdNRWVLalVpeTF5WHU1cFhLbGtVaTZCMmRxN2FGZy9ScEtTeGltelk3U2FqL3lkTU0vZkhqMmZ5bVZ1UG12bCtGcExGaWVYd1owY1BCUXQ2OXdUaTRPSER1cEhYcmQyWFAyNFRlTFR6Lzdubk5rWDQ4SHhESHZIZm9VOS9VTWw1L1dKN2ZzTmtqOXYvZldRNXRKcWxHRDFGUFc2ZXhKMzdkZ2UzQkxrVGlpa2srVnRmdTE5aXQ0SFNOWkJQWkdjNXlEM0NMR0N0OUJKM00zaTdGWjhKM2ZhOWJyQnh0TkdQT2JsRXJOYlAzMWRrRFhWV3h4aGo2Njl0aTdQdEhhLzd5MTZYTmJvenJrRStNdlFCVnVIVnVKMVYvUGVtdldNRmk5TTlxK1lRL0NZWlR4cmRxb3NzajRuNGYra3RYOE5WeWJ2OGNGMVc4Tm05MTR0RnVERk9aV2NTKyt4OFVoNkJzbjVRNURLZGUzeHJuYU9rTmRkbVFRa1dISkd1SzByZ0psYnZDWk1jcHZraWdkL0RiOWJmSEE1SUUwUDc5UDc3L2ZRS1d6Nmw5ZjV4SHVzMFllNWlqdC9DTmNCdVU3SHRuWU1jOFJpeEVJUDVJRHJ4Qk4wdjhreHUxUG94d3NXWHlNcVZVRnRUZzg5MDloNWhXZXphdFZkYVUrOXI3bjJyKzZsWFBTWXJMelc4T2sxd1hwSmt2VzB0M3I3OW1UcGlwWnNiSXg1TFVqQVEyZDRCaGM1RUt0bjU0WnAvYTY1L2E2NS9hNjUvYTY1L2E2NS9hNjUvYTY1L2E2NS9hNjUvYTY1L2E2NS9hNjUvYTY1L2E2NS9hNjUvYUthVzkwOWN6RFZROStNTWlra3liL0o4V092RzhtOU9Fcnc2eS9CZlo0cDdub3l3SFkwbFpKb3ZZbFBZdmp3aFZocnBMa2xsM2JqY25VMDNoR3c1Vkp4d0dPNUgvbitHcldpZXB5S0o5VVgvOTN2Nzc5Zi9mUFgxb1VmMkNQSWVTV0pCWmV4TVg1Z241V1hscE8xRWkyM0NKWDhQZzhaTDFObXlkbjczbFB1V2NsVTIzK1dXSDRnc3Njb1A3RWQzZDAzeXArbk1rWW41ODNiVFFzbGUzVEVxTG1TNTBTT0ZGL1RJNmpGcWEyOTM0WHZFN0hPT3lxZkZ6VmNhaWZIN0NKcG51YXRWK1ZjZTFtYlhVRy9ZMVlpazNwRDByM3dkeVMyd0xHVllxb2xjcUdmY0k5ektzbmxrZURIMUxIZmtwZlFsZVc5bFBjZUJONm1xR1VnN3JtQ0RZQWtmK1dwMGxrbGUxSGwraTdmUndaVFFVT0h4QTN6VGIzOUxaY3BlcXN6SjZkWjc4VjY1OWF4ZWYwMmwxRXMyUEVDUjZWcy9HVjQ1Qm5mV3Q1YWlQSEVNYk5IQUJzenN3VjlJMW9MMDQ4a25nY1p3KzVJY2RSUmhGRkpiME9PeTczd1krTW5scGM2YThQblJVbFdrRU1VNTY0Uyt0cHdqMDFyaDdrZDByb2Z1bmNsd2FVbDhoYU9QWXBBWHJQbU9oeUR4ZWhwNjhXaUZYRlQ4VWordjRCNk1PZERuWXNTa3BkNlMzZS9jK09nY2NGUzJOT3NCdjFicXZXU2p3Zkp6U1NzVGFUa09Oa2FRTTAxeUNqWHRIZWE4TDhyekRtY2VtcURTMTZEZlRQcktlVXlkV3ZhLzY4YUUrQjlkVUdQZ21JTjdCWEREUmhISmlPK29oeVU1cUZubmc1ZUhKRDNrWUI5WlBZWll5YzNUbVh6UE5zSGx5VG5yUzhEVHEzekhiV2xRRyt4cTRNVXFmaE9CMjM5NEpsVWx3YkhVVnJGaWFtMEpyOHZhd25QTUNuTXA5RWhFQ3g1QlcwSjFwY0tJcExqKzkyKzRzWFdTb0pMMytpWnhvTE1ZUzZ6RFBnQ09oK3E1SjVyNW03NjB0T3NKUGorR1A5d0RPOWtmRzlkc3prTDg2d1daMUJLaXZWYTludnJ4NUw1NnZVOE0vamZDeExMMUQ3Y05HS21SN0Z4MFdqRGJSaUU5U2lMcnhEWEdSMzM5bkVlb09ZTzJ5UCtuUXRoajQrOE9BaXhldCtDN3JOMlRBL25adDNKSVRDTjNZTmpQZlBJM2l4WUVYbHJhMDlpL2d0K2FVR1RwS2h0SnpQZVlZaHphZHhmTXU5cTVLZDd2azlVZjg1NjhjMG96ZlFBUzJwVmdkbHFWTm9IMWFsVDFlaXpmSzZHTHlVTFhyQUR2emZYS3ZmeUd6WXJvbjByNkRhWnhwYWNxOWkwR2c2S2RuNUtMYWM5dFVuV1A3Y0V6MnkvTTB2dzByRVU0bHFtdnpXMjlIN1BFQ3dxbnFKSmN3cDliVEx6WXlQeFZXcUJicG5SL2hkcDArd2NlOVN3Ukx2dGlNWXBsMUxoSUdNOHZXVS9YN0JqSmZFUDFSS2plRW11WVFqMUtnYzFEK1NhL2tMS3locXNRVW11N3BtMFB5ekdoQUZxcnJEZDMzMGd5TitYeFRrUWhtUmZ4dTJYZWE5RHJYWWNVU1BIM0NlZUZpVFVidDVLZWwzckxPaXQwWE5DdE5FRCsrMnNIOEhxQnVRY2hCN3cwbEd0WTBCbDZXdll4a3ZLUTlmY3orWHNIQitlTDVtMFA4ZExNV24rdVNqTjd3bldrQ1JtZDFTRDZ0bVprd2pXSnVBMytvQ2RaYkd4TUlkZXBDM0pxUlU1eE1BSjc4MW4rWHRhMDVMODNOTkd5L256dElEcVdndDg3cjBjbkRYVjk4R2RJUEppSzdQUHZjRDF3Tm9aeEFwNUQyQTlOWWlMbnhmUDZPSTZEMEp1MWV0QURqaWVCN1l1WmM4L2lhbUZkbFlIQU4ycm9vNHFGc2VJV2pzdUE3dWZrdnNtdWZyd3ZiZnJtWDJGMzl0Z3phWG9tNFZ6QldsaE1JanZqRDFjOTdVNXVQVjhNSitoTGdpeEx0bnJxK01teXZ1R0hpWTlVekllZVhhbU1EdDRaalYrR2Z2VTJDK2lKUGp1TkNTMHJiYWViZTEvTEY2UGt2YmMxYmErTkRZQ0hiRGEyazlsTmhVQzVoSHN0eGNGckdVSTlVdzFTQjJrN01uOGRGSjlpMDNJZ2NsZURITUttOUVTNW03czUzcG45RnB4YmtFb1dETXNnc3dXSlJEUFBZbDVQT3YyRDdockxVSGFIT0tBMFJHajBSYkgwYkw0SFhSc3VkWW1wcHJiRVkwRnJTVzFPc2h4Um9ETFIxYm9rVDFGb3hwdFBNYWdPaURqbll4bUcyN3JtbXRhNUV4THVmWXN4NEhSV3NIb1FKNFhteGFKY2VmT1ZGOEh5Q0I3YndQcUJIRE9TWjNOR1U2SzZsdkR1YmpBVXozc2RVYWhoNnpkV0FYN0xZNFRrdDdUMmZPeXZSMTA3aGFnU1dycmpZOXB6VDM5L1RVZFZmUng2OVM1cVY3akJIUnlmeXowRDlUbzdGSE1KT2Y1djBGaS90dnVSOVQ0cS9pelZ2RDIvdTFwbHZtOWRoWmIxYTU3OEo0SWoyVXZyRnQybk91Q0Yvck1YMXRrdnpZZGREcmo2WEZ1b2VaUEwyNXBsZXRGenBKMTMydjM0VHQ2RmZ2S1lQcTZtTVRHemxkbmk4cHJHcG5HM2R1enJUL3JqalhFYm5Rc0N6R3FlNkYzUzJ0M1VVTHlmaTl0UmgrbXNmZk5VelNJUndkdjJ2cnVJQ1h5T3FOS08waUt4UW1GWHZmd05LcktlOGs4TXEyVTNLKzlDRDFucW53ZHRodE5leHA2QTVUWkp2eFZ0RkFJL1VHMHoyd1czb3pkUHYrN3JYQ04xVC9mcHB2RDIvdTN6WnV4MXdmV052c2JsQ3JpLy84NWlCcC92YjIzdlBGVWNZVy9mOXFha2N2dkczUFBOTTZCVWNoclp1VzFsOGI4V3FQOXhyemtaOU84N0RNc3JqbVdmUWJtNHR2bjhFQnltTDk3ZFFFUEdjY0Iya2NmOS9lZjh2dTgxM08yZWMxQ0NmMmIydVBNYnIyVDFaWGs3V1JqWSt1WjF1cGQwQXVXckZtUnRSdDdabFRXLzZkY2d4ajRNekhWZDMzNWpEMVkvSUJ1Y3E2MW5HYlB2OGk1Sk14S2l1MzdGR3RYVmN0OVFBK1l2eHRxamErUU1TbllXWXJhZFpubCtvanAxN016dnl6bnlYdUM5L2ZDR3JxVzBqbHp6ZndQbnU5NzdYenZEMVpEZzNvRitKRzBXMkp2KzBBNW5FZlE4eE4vRHpYajZ0cDZLRmhQNzMxMWRQREZtbjc3bVdjbTIrL3E1N3hUakl3enQ2eDcxNElFY0lKbWRLVDZwcWV0bzQxM3ZZNnk5YlhSMW91RE1iYjdlNWZ4NWFwajVWYmE2OEFjYXZJOW9hb21MMi85S21Wcktkb3RsV0dGS2pGS0E2cW5leTZ6M1BzN3pnT1pPckZyV2p0czZHbUFtaldzSWNQSU15ZGpmMjBsMEtjUjlqU0tmeDZkeWZ6eFNONGoyQlo2c1JYaEx0V005K09XNnFEalozdm1FcjIxMmoyMXZGZWVZN0hQMkI1TFdYVlc5eldvdlhqTkhtMkgvTTJsM1hxaGwwKzVYN3dmU0RVcTQ5RXVRQk1aVzM3NmZsUm5EbHA1NWxpb2gxUndHK3RhRWt2MlFxL25ITzN0Q0dPUUJFaFpVSzhCNTQ3WHpITjZVTm0xejQvY2R4NjNNUCtyeTNOZnZtOWJoeXRVbXo5WGwyL3lESzZQdEw2d1ZHOVBHbk52VHJaWXRjNTE5NDJKR2EweDhNNmlGZldEd2R2c2ZjTDZlNW1QR1phSjdXOEZmd3p2V0RYUG1sRjJiMCt5aGZmQUpyVEN6dmtHeHBrOEozZ1dWTzZSL2NnRHE5QTVyK3R0WEhTcXlnOUZUemJJdTRVeGZIdEtmZFNzeWtVK3ZWNXpURmoxZlZmRzY0L1dQdjZHUHJMRUdtMHc3TkQ0N3U4eFd6dWY2RldEWDJDTnZHc0FuMmY4SDhiYjMzb3h4NmVPSXNmdUw5MDI2ME56cS82MmlKV0RmdU5iaWU2MjRsRk9LY2t6TmRxM3ZOWXY4ZE1jcHpONFhvOTlpbW0vTmNKRkR5c1lwMExPbk9WelJld24xR1pMY3pvbDlHSmpYY1pCa05jZUwzS0xmc3lmMTE5MXFUL2tFL05FQVJQOVFDMVh4RVd6ZWdiMDZLQ0hZSXdpUit0SFFaZHk2MXlxRlo2U2VBYmJXQWFIQlRVWjZCVmtuaHlLNXFKSnBYNk5IQ2F2ZnV3Z3hXZVFyakVaRFU5VnlublpYUktqVExZT090YkhGNW9HbWFzWk5vcGlRcVA0eHJvOUJHck9NK1RhN3hKNUxMMldMVlBIdWRyL0ZwN2EybUZrSkovUFpRdjYvbVc1S3V3WG4rVytmSXJUSXZQdUJTdGsyZHJpdTRCNW9Qb1pyUVJQbFIzMC9iaGQvSHFWVkp4SkpURVd4Zkw2alR6WGxjNmh5M3F3bldhRTBlUThFVERtUEJZUnNLK2FhN2JPTUdlUm9qQ3NTelpQZTkyQTFlN0NNSUR6NzF1R3dlSDZPSUVhYmgxMXp2cDY0WUhrZmVDRk42VmMybzhwbkoybGVPUE1KcDZ2b1F3RFRjY0VvM0crejlIOWhKeEg1dy9VWElKMmw5blNPQllNdk52KzFkYmVuODV0OHZoQnZwNlN4NVIzNG0zdXN5cUI4NVdMa1QyMWY4WjJYOFZvMHNXb0NSb0h0ZVp2cHd6UFFldjNGL2lSWEVNb3g2QlYxcStkK0g3OWdaeW5IaklhOUZuSDZxaGlieXJOOTgyV0VuUjFwYVIzOFpCK3dhWG5zMnl0Ukw2MktiYy8zM2gvL0hubnJ0bmFZZTdWa1dNZ3lMeUxISWhQMkdldnRRNTUzZnV0ek4vR1dhK1l4aUZkNTBMY1F2MnowYmk2ZmlQem5OazdIUDNob2FoUmx2ZmVINC84YjY5NEI1clY4THRXUXhpakF2K0FuRjFCZHhMZDU3WURGdWtuUnRieFloMHdEbVNVTUsvUHMydHZRWCtTM0VzVjk3RjBYbmZCT3hicThWQ3ZsZWRDalVsK1FlYmVEUEtjeTM0UllNUjRMNjZRNDJSNGZyTXp4MXEvVkJPVHJDRVh0ZTdtUmJMNXhUMFAxL0o2RGpucnNqcHA1bUZLejBDS0QzRE5DUFF1aEhwRmFTeFh5NHVKelM4SkRzbkROZXhxWGtNOXpKbk0rU2JqcCtWelBVays1cFJUVkt1T0s1M1BQTWEvcUtlSDlKUzhSaXEybDZpMzFPUFVNNTVYTkVhNGdlMWV6WG9aaS9ObWZNMW45Zm5Jc2Z1ZzhRZjFCOHJ6YVFnNWIvSWhvWTFBNXpiZGF3Q0x4dTYxWFBQeUFVejNVN25HY0w4bHRiRENlRDkrM25XcFYxZ05qK0lOeFRWbDcyam5JaHc1V3JRa3VZTnZocUhQZU5vT2VwSEF4RXJsU0VmUE5KSWE5d2lhQUlXenBodEFmOHFQclhPQUZNQ1ZnbGM3MHlPZzNycTVEbTJnQWovaGZrekc4NkJQbmpuOE9oVjFyeHQ3Ti9zN2hrVUZIZ1djc1NQSXBiam1hOGJIcFBXaDBPc0c0WWM5cEZvS0pqbHJaNytFZzhudkw5TmZOVStoRndPUGhQRXNhRDVKK3hXeUdJVzZmcTNnZjFlTlU3ajNER2lVWThqWi9IR21kQzcyek1rQloveVhsMHFOaVUvMjFXclZQUi84anBoNTJ6Mm9kMFQ5K1FxMThpN0pjVU1SajhxL2c4ZDhvU2VwYXhQWUZMdmZNMGNiQnpYWG9OWGJ6YlhheWZlNWRxK2VsbTVOM2NSSHRIRnExVFdmckg4b1ZkTitVUDlSeXNQN005ZG10ZTlmTWRmcjhVSFpIbEtKWTY2bGU3Wm5ub3R2ei9DM3JhTVRKejhmUHo4UEhhMGZrVFg3NDFrYURwL0l6eTd5TXJHT3hQZHpHb09DQm5pVU9PcEp3YVpFMzRMdVk3L3p2Tjk1M3YrcVBPOVphOXJUK2tlM0pMYXZlejAvdHNoNnJ0S2hrcC9IWFN2SmVNZmZuM2JOSTJnL1BPVWVKYkVWYkM4dXlUZnAvamUrcXdkMzhOZjY1cjUyVEdNZW9HYkdvYjdQSFdEUFB0NDhkcGFWNWJSMzEwUmo3bXQ2VkZoUGQ2N0QreEUvRnJTdlM3OWZQd2RtSzNWUUVGMzlIUFZUYkk4T2dkMHY5dmx6UGE3NWg5WjQrL0wvL3VQL2ZsbTc4Y2VYLy9yaS93eDIvOXgveE52STNYL3MvbkYyUDliN24wbjhqOFhtLytRL1RkMDQrdklmWHdKMzczNzVyeStEYVdQZmpvdDI2OUNlUmRaTFlGb0prOXBOM0hONEhzVFJZYUE1cDNaTWJaMTduWkhpYTVPRForV1NCaE5LWGFTdGlQbDJqKzFKbUIrdk9rblZEZ0czQitCSEU1WE9UVDMxdE1OMmI0OVZLeG5FRUNJc0FoVHRzR21sOUx1RmUrdzZ4OEd5ZHg0c1g5OHllYytGSUhWbUR4T0FOWm1uRUdCRjYyMElsT2ExdFNmWGFxOUplazZIRld2OVEyQy9maFdsK1B5MCtkVkJWZ0twNzdTNUJYZ2NnMTd3S2NEQzRMbVZmUThySlZOckpvRDQvRmdJTW53emdEYTlzWlJ6RjlqOTBQdSttWXYzeVYrL2E3YlNvRlA4dnNGVS94cDA5VjMyR2RSY0IrZ1Ura3Z4R3VRZWROcTZlQy9DUGFEMDMrVmp5Q1UxR2xkdElDaloyLzN2bm5wU1BOUVV2MSswWTU4UDZCZ212aFlsK1JMSTNzWDdCMnJtc0swN29mUzlhN3FtdGZPbXNPelRvTjFNc2EwZmZEVnFlRnEvT1lpTGNua3NaWURTZ0M4Y1IzZU8yMzNQM0o0OWxkckIvN2lnbGJQdExLTndBUnhKa0p6TXZnc0YwZFd6MFhMZW15aVoyT3M2SndlZGpxN1pPZkgzNXFoaDVLRk92cVROMWhHanBqN3JSR2lvakphdWFlMkw0ZWgxQ0NQTU9YSTBKV1NOK0trK0VLRjBJaHdRci9zSEQrd0ErbVJPa2ZkTFpiTUFhblZOQThISVdMcHRjZTRLMEN3R3lmWmpLOFoyUHlJLzgxTjlXeXl6bE1Qa0hWdmZXckdWd3Y2eWxKQVd2QU5KR0Z0NlA3c09TRTdoclFkbE9VcG41bWtUUnVPNXI0NDJHQ21oS01raXloMXdTUU5lWWl3dHZSaFVQc0ZmRCtlK0dqSTRBOW5IeU05Z2JKYWVHaVN1dlkxdzlzNE5VWDZTN2pQYWVNN1dXK0tnSXlzenpLalUrTTAyb2hKK0FJV0RVbjRDMUV3eEdoMncydHgreENKTi9LYms0TWpUK2lDdGgrTnZYM3RtMkFpNit2bkg0dHNCcTFGakVPOWUvTFM1OWRMVzBsT1ZmVUQyOGU3cUFCSTUzZjdXV1Z0ay9aMEg2aVFLWW1zMzBFWmJuQ3FoSDQ4MkpBeDJ0SW5peDdNRGViY0RSTWZDV3pPSnRsaFo5YlQ4bkxpbUsxYWs4elN0dlE2elplVXZpakJFL2gxOHZBdnpRSkIybVU2czBReU9mM2JmZk43d3VRRy9nOStUcytKMldqYWpSMy9LUzZvdWFzYllCa2dKU1IrcC9BMXJTM2p4NU9pcFVaSkxhcHkySUlQZkhTbE9yR3pKV3FabEJ1dk1aSjF2ZnVkWU5SSXFYZE9Qc3REb0R2MXRla0V0dmpuZk84ckJqMEdLSXZiT203bmJuVFQ4N3ZEcklHMnRYWHVjeHdmcTZPQWhSZkhpcVBFeGJZRThneDlIaThDZUhQejE4SUJOUzhYb1NQYnk5UUFacWFPRzI4QWtlNVNWNG1rcjlNM1ZIdVpiRExJTkVIdDRhTHlFdmR3ZTd1SE03VjZYQnNwVEsvMGlEcWtUR3VvZzFYR2RScFR0eWRZNytadHNiaUtnVjJxc05IQUFpeVN3YktSUUo5ZHNhZFF1Y0I5aHNFVzRDVEhlZWdzS1RYcE1GalU0Q0RHQ1BBVldiUWt5d2d5cTFna09ZcXdrbkFmOEhNTGptVExzbVpPRG96R3JnN3NwSjV2LzdXYmhiS0x5RksrSlJKdEhUcXBkcHBSbmhwRm5OcVRIWmdveEN0bUxBZW9NN1FpSHhpQ2ZwbzVCM0ZPVEFnTDNNeHR0SEx2ZjZKbW5nNk5TV3pobnlxNVgzcGFzSlIwSjZiQTIycEwwUmNibTdRWmxDdTV6Smw1bldwQnI0UmFxMlJuTzdRMmNpeml2bE1xeDBFTnF0ZFE2dTdBSHJhcXBUSFhiUWJYSzF2ZGwrMFg2R1AzL1hHNmordjBWWW9TdHR4SmtUY2Evc0ExaDkzZXliWTdyZHFvMWZhZnduTkJiNkFkSFhYMGRwTi9tUGtpWlJ5OERTcEduRWtqWmVmTk4ybktBNURVZ3RVVGhZcGZ6Z01LYTJ2RGRXN0lmZjdTYlRRY3BPMW5MdjNwU01KK3h4TXJYd09Oam5lWE9Rcm5XZW5FZ2hzbC9sMHRKMC9YNTd6WVc5U3doNU5vY3JIeVVlcTh5bjZ1R3JUL1NQcEY5THFCdkM3bndVeWlIWU5sb2hiNXEvYWkwU2JsSjlUbEZKRzVrRnRoYlAzMU5ackcxdzhnNDQya1RyamxZNkgxS0FjWmhnRTRBVzVTeS9LVjU5QytUNTgrdEQwZDVuRk96RldTeDFyQ1lrN004bzB1ZVVZaWZXSHVJeFgvcm9ZUTlGZC83ZzdNQTdmeGt6RlFYeHB2WDNXckJyOW9CeXMvdTdHenJZWFFTMTFIUzYwU05valFtUU1rVHIxdlIxamJ4QWFTVVZlVUljbTl4dEhQdFNmUEhRdi9xb05uY1FTZk5zY24zV21kcWJRbVVVTVZGcDhZQVJRbVZDbWpNUFROYStMR1Jma3hmU3M4OGpKcUs5MTVCQmU0NjU0cjFxNDVlL3k2b0Y5M0RQMEZyM0dLMWVmQmp5eXlIY055SVJWR1FlRm8vbW5ES0I0VUo4VFlibzRFd2lRQjdCR3ZCb2RSQUtrZFhxQW4zNzQ4cHJZZHc2TStPMmpQTTV3NVl1ZWlSa3piSk5TSmYyZjFsVDV0L0JkcGs1cW43aU9TVmo4clh5SzBia05YcXMydk5SOHZ4djR6eUVkaVRZMkRYb254azhIdEhiUjAvQkhoTnZnK2Z0a0Zja0x2ZmV1dXN0bFZKb1NEWFlUWEdhanVwYW5yTmRZczNnOFAzSXdkUml6UXVGY2hxb1ZFUVcrbEhucjhKOUZxUW0zZ3JsOFNCZXRKVDVJU3FhcUhsTXJRZDdZa1NnV0l0dnE0RXo5dXMwZm9CZjlzV3JPbEVlRmI3Q0hSNmFGR2pVY09ETTIzVTlOYVQ4S05kS2RWWUs2ZDVPa1gzWXR4SHkrR1RLYjJ6eDZpOEFnUUZMQUM3dEFhVHRRblRacmIrcTJKNUR4a3ZRZ3lmanQ2SC81cDM4bndhcVl3TlpDVjA2bGxXYkxmMjh5QTJkaTcwb0tEbStWVktPcERFOW15ZjgxTjk2YUJtNG1saktxM2QxdCtaM1dScFBPS3ZyUjI4RTlYYTRVV3pBRFhydFR1dFhqdFFoMU4vL21mM3lEOURLZnowZCt3N3h2L0tNeEFzU01uY3YzOW1sK2VCVlJJVUhqSnVTaVA3cHBHUytSQ1lWbHBEK21GY2pOa25rYU9lUWovdldSVmplaTVGTDBnZWxVc2psTWxCUFNETloraWhEejNrU2VTdkpoR09vNFJMa21MVFdub2tycU81am5EZnZhZWNpNWYzVW5kL25CVC9mbzdOMWpKQVNrUnRoQzdIdXBjODhSeVZzaHU5anJ0b3JwdlhaOERXV0tHOWd0ZWtNTi9xeXRVdlorZUhwSXFwUEhFeXNCby8rNi9QTzNQbDZ6ZzNiWmo0Mzg1eHpPMEJDcFNRdVl1Y0RDcWV6ZCtGdm5Ic29RUk0yTnBTMndrUzUzSHJ3UEhjQTFsNmtLSlVzZDFQWldRdHBDd2c4endiOHZ2YTg4WmcwdHFDQkJ1dnN3d29oQlRzS3FmUjZJOTNKalUrV09pMmEwODI1UHlRa2ZZYTBEcnBnWDVuTS9UYWhiVWoxaFRyMlNwY1F4WnBIOWJ1cTNpcUtGN01yRGNRb3dHY04wQkh1Vi9UKzIycitreGIxUS9VWEpia2pkUmUrUHVHckdleUpocXk5WUdaRmlWT0tscFloNGNnemF4U1JKekVqZnlNMVJQdXo0R05nNXFyTXBuTzhscE9vK0o1cU93eXlFVzgzb2MxM3JjdXJENUxxdUdLVjNORmRkQnBpeSt4ZGNWN3l1eFl5SGVEN0k4ZGhvNDIyWDNBL2RJNksxWmJZczJTOWFpdG5YZHJ2THQ5eFlOMUVvWitHcEwzR1EvaVFxOTVDN0ZpNGZkUWQ5dUt6M1R2UEJoTWFmOWQvTm50c2RHWlpNVDRhNjg3U1FPT0QrdU9HcDdXQjJtV2k1OHJ6bHJBbzl5RFU0b2dTdjV2TndnMjYrM1BqOFBpNC9nL0hGQ1pneUNSc2NKbUsvRzcvU2lJb3lqUWhzbEhiSkJnS2cxUUkzSFJ0emNvdU1FOTZHcy9iaW4rOTgzODhqT1oxM2wycit6WmpSeWdPVWFUbGFjMngyUVJ1c2hpQlE2cUxUVmxvRXVVWFZmUnNUazVlQkhaK1BFVzI4SFF6YlRjOUtQWHRWSUhIYi8ydXZuMUhYcjlJNzgrQnlmNDVOcWF0WFBzWHVubnliV3BEdktNQlcxTWp3dVJCQ2R2MXJGbkpJbnFpdnZHT09nMEpnY2pDZUxHYW1zWElFVllySTI1dXg2Ulp3a0J6TkJ1d3VRZnhIVHNjOEFnQXhkMkxuNHVEN0xreFlHamF4cm5mQ1BOM3Z2NDR1ZDNOcXlyKzgzbjU3VEo5SGU0UjVoRmdyTjlydEdlZlpjdWFocnp4UzFpdVRub01sZ2FvZGZWTjg1N2h5L2lLN0FrU1M2OGxUR2VXczU1eGdCL2hRTk1BakIyZjI3NWM4Y2UvY3cxTjNUUXBxSDZRTjhvRjNYQmZHZzAvZUNyNEc5OHhHaDR6MGVjZ3J4Z2ZyMGtQUU1PUE9EdU9QWUVkUHY4T0dwd25jZExZQkxYNS9EVTVoSlBqNnlBbnZHTmVBQ2MzWHZRRFE1UXRGblQzenVVNDgwYUk2TVVJN3FQRkE3TjBvU3Rpajk2ZmZELzJXN2NDalFBL0pvM2kyaWltVDlEQmxvV3dKUWRYb3plK2lrMFJWTnNqOGg3NDVvK05QRE5HeHhWNEx6Y080NEMwTktBQkpNRmNDV2JiNHlmeS8zdUFoTjBCSUJQNGNjUUhOT21JbnNuTnpXT2tOSHNkZnNSMDBCVXZIVS9jdFRXMm91anIrQ1ZWY1kzL1JlRDhVaUE3bWxXNnFqVytTNlA0azdoODE2eFZSYndTL1hyR1JBdFN6TDRlQmZtUWU3eFpQU05tVUk1K3ZTK1ozemVaQVgvb3UvWlRmRHNPd1FZVUxTQnB0UFdpM0ZFQVNyUnVlRGRiRm9KN3VvSEY0Q2J6Qy9Iak1ESDJOZXNoWWRBUndjU0ZXeVBXRFA4NW5kKzUwVTk0T0V6cnZKdGZRbTk3eTMwU3QrWGQ5UktxYzhlUHZ4WTZKdWdPem42NTgxaG9BYmJvTjM4K2FNN0pPZjB3VkZiZTgrMkV0ZWVOR0VlclVsUzMxY0NzNVg2YVd1RmJSeDU3ZGJaUmY0ZXRFcWhTVE5xQkhZL0dxakcwWjBxWkw2cEZGRGJTdnkwdWNmdEVmTzVVcWhlYW0wUWNPNUQ5Nk8rajMxRytLZ3EwUEZ6ZmdZTlJEN1hoRDJkYzhXbkFHS0FQUi9PaVFYMVdIQ20rYnU5OVE1QW53QVNNQTRLN1VjZWFxbWdtMGxqalhQUFBFWDRGcEJRb29ER3poTjUvM3Y2ZVpISGVRRzZvSEhHQU80M1dycHQ3aE1PM2h2UkJ6ekx2ZWJkUmVQaysrdmJQZDNNb0V2Mno1ZXZQYU1wNlNrMC9nVFlrd0trblFwLzJZYzAwaVNiUDljRndPSTljVzBOVE03RHpDc1FkQlZ6TDFvV08zeWl5Yy9pYXV0NEYzQjZ2VWFHMmQrUUdFRGRueGtZZzhja2lVdC9CODFkakl3VkIyL1NHS2xLUjYzTVQ1NENWVDF0ZEwvQWMzTk5zNytCQXBHK1kvcTM0aGl1U1F3QThmWkM3d1BRWGdPZlJuTGUwQWJtL1lZTzJTTTRXR0wxRE8wV2Z6MnVxWFhFZ2I5WkVaQUJoMkRlc0NiN2FmZEV2NFNWaTRMSTF5U0FlRGM4STlqZndwN2pxMkU0WE03VUg4bmI2NWFDNG5mY1Q5ZFhyY2FncmU4RDBMWlh3c0FjYmFTQXFWUVhQU0tmaDMyVm5sRXFsdkFydlBBM083dG1KeDI5TzEvSjNvTmg3MUgrYzdTY3RLcjkrUjdTa0lnZjRiVFBZaXRtbnFSTDkzMXpHR2o5Q0tzUk9VZWJBdzN5c3dPYlZ3VjlFMmVxTnh3a0JVSWw2NXUvOHgzMW56TVNrVVFFbW9EeGptclg1UE9QRVlSd0pLRURjT0ZGMXp1T3ZzL2ZuZzQrTFp3MUx4dFBIVzMvWk0veFJzWk8yWC9ZM1ZId2xvN2ZuZ3VhcmdQa2xjMmRydjd1RnVpT3ZPT2QyRmhuKzNVQmVNM0pDemtnTDFwN2NZczFXbTY5YjVZenhETllyK0FQUmtIZEt5aEt4a3BPeHBNQm9RdWd3T285NWRLN3MvZFM5NzFmK20wVy9uL2EvUE10VllLM3hlcWYvZGZORTRITU5YeEZ1djBJUytrWHlIajcxeThZMy9HZitpb0N4aG1KVW1qSVpVMHl1ZytsYkIrb0dFTU9ST2luQmkwU3Ivc1JYa0JETHcyNkkyaFd2Ylg5TlZtclpPNzFVMy9iNjU2Kzlkcmh4ckdIR3daT3lOYlhXL1Y4aS9zTG5YMVgvank5OThhOHQraHQrOGR5N1FzUmhPSEQzcXNvb0IwQ3BEdXU4eklqK3lEZk0vK1QreUJsWng4MExLMFEvN0t4dWZnODZ2UDV1Umt0VmduazlxYXg5ZGJEVFQ4TlhzbmZQZkc1eVo3RG4xa2c4UUNBTzNKUXhkN0tHd3R0UDJUdk5zWElBZkMzdjU2Y0xTQnZ6TmQ5bGM4emYvMDIxYi85Mlg2OStMeTE0SHZ6VzNjVWVhYVRrUHNleEtmUTF5WjlJSDUwV2pFWlAzcU55M0h4djVhUEM2MnZRVjEvRlc1OWJYTHcxOUhRUmNxMkxvRnJSdkpPRytwY1BSSmZlMXEvK1c1R2U5ZStxN0dUZnplQXlTdklNWXhnU1AyaSt3ZlBQQzBjTlBvNWFMK2VobFEvT1c4Y2w1SUE4TUdQbFRENFR2VjloK2ZlVzhXWnpqM0dsZUhycGh4UUZrZjdBRFhJMmY4a1RaU1I0bXQ2ZEpNOFhOcFV6LzV1N2lIalorNjFBeVM1TUlENFozVHdiRjBKSUlkb3JoakJLR1hrM1NyTlFkQ1NGT3JDb2QvVmR4OG84Mnc1K21zckFUS3lhU1FmOW1SRC9pMUZlaWpObjFqY3d1cUw5Y2dlcjJ0T2RoQUIzVjdjU2dZMjh3N0pDQlhEcnlUZlk2Q0RyQWJiUC82eTgreXp3QUZPQkRIOXVMV3ZTWUpCNHQreXNjbTgxQm5nT0FQa1VUL0owY0dMOFJZM2xORHZWZ0V0TXlKZ1ZtZmkzbDJZa2h3UFBvQ0VudUR6SkV1b3Y0ZzUyZk8vOC9vcWdCQzd3MnllOGZvbzFlVUVZQk1sNVJuWnZDRnovcnVuTm1NWEJTUEhmczM2SVJrbzI0WTYrNElUSkhGYjZFOU9GVFkyalc4c24vLy9EVDdlWHJjUy9xYXd4azFqZ2RIcDRwb2doa0N2dTh5dit5T2xnQnBQbTJ3NCtDWDM4TlUxRHF6cG1mMklpZ24weVhsWEJUQ3JSY0RsbmxOU2hNRDc4NVc5TDJ0QWZabXlmT0dXVDFQSWdVYSt3blNKSkltbGJDNGtVdnFmMVNRYndiZWR6WjFYbWZ0b3pLa1hiTFIrdndQby9EUWhWZ3JJL1NEWXVnN1ovYk02bVpyT2V0WEhCelZiVzBmdVJkSHJUZzRlN1dkRzFPZUdlL0Q2dVlnR25LVmtUM2lwOHp6VmZrVDV1Ukw2Y1JBRkJ1MVRQL1JNWlo0NHhmdWJPWFovamUwSkNBeHhuV0pzdHFodlEwN2lPNUxmRHhaNkgxTXd6bzZ2UFd5djFuNEtIdUlOekgxRlRlUHNxeVFmSjllZzRDZ1FYYUNFaS9DaUgxYW91MHJlOXdMVDJPUG8yUDB6clprQnNEYy94eklBN1RoNVlJNmZodDk3alYrams4akd0TEdQUHQ0ZjAyU1dxNjI4enJNOXNBRm4yQVg1Z29wN09PQXJ4Tjh6SlpYM3pINVRBSlB5czQyOGEzNnViVHoxdEtJQ0I1bUc5aHpOak5FN1BSdUJZQ1BNbjVXbmpoU1BuRld2a2dSLzFOeGhlM1R1R1lYMXdHcXdsaHpadXphdytLRTZtV3lOaEdKUTFDaXB5cUVyQVo4MTlTb3Z5UTNENVV6OXQ5REhsU0RQREtibE5Sa1o0cml2Z3I5VzR5bWVZbmtNeVBWWXhiaVF4TGQ1ejZmZExNVHBmQi9FTnVUZWdpY2V5WEdaeUJmSHJLVXY4Nmw5STQ2ODM5Y3BqeS90REZ1emY5bTBZMHJBQm04K0VnZVNmQnIyQnZIN3Jjc2NzaHVFRkg4RDlkaHQwTDdHOFpEOG4yTjFBdnMrOFYwNnBpajJXbTg4b3lMMlhPOEMveXZYZEdVKzl3Z1JxbGlEWXUrQzVkOWlqeDV5c0h3ZmFldUtGNThpWHh2UzNudG5IL25kY2JiMzNaempyTzcyVmdDdlVuRkhiT3VOdDZsUVF5ejhIT3BRRzljMHpyem14TzV6MjJzN2NRRU11ODd2K1cyNnVzUXNjSzNQTndtaURzYy92bk5jV0ZZekludUNadTJZbm5Rb1lNSWV3aGRnTTRyeFVycjMybkVSanBrb0pzOHZCQjliUmdKWEdmWXFubVdhc3JoOXpERXY5OWNvOUtWK2dZZnRIK3dlMmYwWCtxcTFmU2JxZU5FNjJxT0VweWpHSzZZclQ3M3VHTDRrOTF2MHUzcmtMVExjU2lrMlR2aXV5RnRiK3gvVld2VU04em1yUExQNWU2M1dzeS9YRDM0a3Z1QUNCUFVKV2plOEtNenNaOHpIbUdPRGpuTmZiYVZVektMZnBKNFY4K3E0dWRNUmZJVHkyZ2ZaUzNwbTgrREZzNnAzSlZmbktYayttRWVDVnlMWHFhWWlkU0RLeFFqZEVyMzBPbHIwM0xmVTlyOUs1aXczU05HV0pxeFZJVzdJTUlJa1Y0SlltZ3BNdlc0OFpKeGQySDlmcE1XbHBxd21uL25xdGZVdHgrUndvUUZXRjlwN0dvNndySGhYYlg4VnFBL3U1UHc0YnU5ei9GNlpuMVhrbTZmREI4cHpWWko3OWpyYjkvZkdDKzM3dDhPOVk0OStZalRleWdwRTlkb2dBQVNZeTl6RE1DcjZ0ekJjSjhVNy9jTHg2c3JYQWU3NE5KT2NleXY0QnBEM2ZVdDhSQ0RTY0N3L1lDbERGelVqZnozeUFyV1Z1cXFWMnRQbTFrUGxmdWFmOU9HcGtWUEJYZzcxQ1htUEFvbWEvYi9Dai91ZWNPd3ZKdmZXT1kreVBhUys2TVpkUDlBcmtSM1ZJdkh3RGlQYzZORitVOE03U3ZpNUkyWEx4V2g5TmZvcVlnOGhEbHk4VklzMFNmY0thM3N5U0pDSUczT0grVzJWZmFhaWhyQm50ZDIzejRtdFpmTXM5TmY5dXlUK0trRUN4NTZRUFhSNTZ6dmNlamhPeUZkSTN1cHJBUld6cHZ0V2pnbHR2MlJuWFNHZUVUSEJaZnNFODBkazNpclBFeWFBL0czeVJ4WWYwVnJsMkZvTkFZT2Q5WjN5T2dLTHp6cjVtVnphaTZiUGR4ZUgvWWpRVHlrdSt4UDQ3Q3Y4K01zenhRd3lIL1d4WGJtUDF2ZTJyQ3ZXZzVxbFlsYWZxdDkzb29TSnFjRDg1M3NwcjNVQmRvWCtYdlI1MmptQVRSWGpKcWozVUx3THJRZnpIbkFvMUcrNWVJcUF0MlBrZVliTmsrOXY4YmxOYTEvZ1VZbU0xQ014dDRnUldlaUtyOTdQa1d0N0d0V01RV3JVUUtWNm03WE9XQm1CM25xaVRSRkdrL01ZVFE2UENwVEk5QnplWXl2QzNaR09UZFpUWTNtWnY3YWlmSjdvYUp6N2ZaUDhobm5xUUIzeVFPY0E0SWtpZklYSmh6cFlRdkpPRDNJbnR1OTFKNkVMWWpOa2J2WkRSOTNOUGJXNSs1anFtbXRhRXZoTW1sUFJuTkZZZVJvNVo2TEdjd1V6UnR1UHVMNXcxb3pHTVZuOERwaXQyRmhuQXAxbVp6NHo4SGRXUzQ5OENRK3pYeUJ1VmVUMmxuZ3Y0WTdSK044UTJ3aDFYOW40WnNRRkQzZ2YxbE9iRWZsT0w1N3RlbWFvZU1oSUJqYUlCSVpPZklwSUR1Y2hKYnd2RkM3bEszeHcxdFFnQkhlQ3lJdWgvNzJ0dzhsNlYvdE0wR0RTeFNSWGpJM0dCYVo3WGZ4NWhoSEtlT29zOW44cjVVaGtRbkc2QnJ4V3JRKzVpTGNnWi9rOVVTVHhuSStTNEx0VE5TZEtjWHJNMjFsNmJHYk1DNXJFUTdQYy81ZnNjMlBQTkpKSmJHdzlKaUxMdUo0RkhyUXI1VlA4Ni95ajg3bzh3d0JTcjBlUmk1VFZ3MTNUVU1sZWhhRTNwR3ZZN2tmVldNZEpoa082VVFlamRZalBjcFRnM0t1SnFheU13WFI2emdtMUZXN1Frc2U2UlNPdmdjclBGcEU3SjQ0cFdTOGNhMm1jYzh3bU9adUNiV0RPazE1bnRIT2hCellrbjlsU1B2Wms2NUc4NUxWU05MSGhxS0hBSldzbW5zWTU2TWU1RTF0THg3Yk9lZDhBTUJiQUdSVzFPN2p2TThWUjUveFN5TE5WSzZIOVFuTE5sN2RueFBWUDhBY1hhdUNUTFk1eDVNY1dFNmdUdWRCQ1hKd2JVajNSdjVTY2s5YnFJZjlTTkFGL2R1Z0hkclBjS2dwU3didTByVWNPR20yZ0J0cmRRMXc2WURXZ1A4ZFN0ZG1VL2kwVHhtWEdRNzBWMUtVT0VKZE9lOGtEM3A2ZnhMdUs2M2dpVlJPOHdWZUZ0Y2Y0ZFJFM01RSStzRW5tK1hGTzdnbmJmWW83RVF6SllIM0s0RlpNNCtpYnA2Wmd5a1I5ZGJQNHRLVldpL2ZWOU9TKzN3dWNZdVF3SCtsaHdTU01uSU5Gakc1dzVvYUJvQTBqaDIycmlRR3Q2OGY5dU5HSGJOM3prMFlYdFdyVThuN1hjbkh1WXppZ3gvellQeE1IRnd4dWtMR1dNcW01Z2VXZklpVUVzYlZpYno3alIrUDgrcnVlYVlXOHQvR2h3cGp2cEkxeHBzZDV4cW1KclhUQVRKOEdiYjNoYVEycW1XQVBpM3NpNUJ1blZlL0htN2xhUUU5d01WajQ5Y2VWNllHUVdIeGdXNG1yTmcrQityTFBlc0FGMzlYN1dDOVBKV2RjOU5nK0tZa2RmVWV0bFF2NzkrV1paTDI0OW9nYTAxM3VvVzFkOHpUb25TM3dWRmQ4cUx0Wks0WXJwWVp4Wm10Vk1Pemk4UVc4MTg1OFlscEh6MncxQVV2WTFrRTN6RS8xUTJCTG1Td0JmdDZaNm0rZTJwdjdheXVCSHA1cWJMM0ZjLzJ6cjg4ZjVZQ3BXZFRxUGQrSHo1Ui9lR1BNMmxtTkJQQVEwcmhZY1Z6blV2M0YyZ1pTdlhZbXNpLzUrVWU1R21LOTh3YWVBWHFqNFZuSUp6UHgvNHY1SnBvdUhQdzF4ZXY0bXJVRVBQS3h4bjFRYlJiQnNIZVdzRDRFWUtBZEZKRVk0b3kwNE9ESCs4aVBHb2tMZTlmc1B5RmVpeTNBK21FVXBZSUI1bndDWE5UT2ZNYnJ0K1F6OW9yR0t1eHM1ald3RDF1T24xQTdsdmhNbjdwR1hlWHBPTktIK3FpZmY5NWFSbW9QeGpMMVRLU2dGdzV4ditSbkpYREc5UTJpNUlYU245dy9wK05GKzJXUG5IMUczcHNxbm1uaU9mWXR3endOS042WDlWMmt6THRZajdrQk1RVEw2ZjQxK1pTOEFjQkRCbzlRNjFwZDZiekUySjRzWFpQcFVsV1p0dFhUZUxtdEwxcGh1bGRiTCtsVDNJOTYrQlBIMW8vU1ppdjFlUXVYNyt6cDEvOUZtanU1bmhUVkFCSDBja2dlMjI5Q0xEM2ZQRGZuaytYTDFkZlFvUWJKRDlhRkpIVldwbHpqamV4dGJvNzV5blJ2ZUUwWGV1QUNib1pwWUZFdWdtazFidW1KQXIrM3V4THF4RTB3TWFkNUZNVHBKTzVKQkF5ZHJJN1BodXlUZkUvMjFhalNLTzdSbUJhYjBacU1qMnljOU9CWkh2L0s2d2MxOW9xL0NaZVhZdVM4UFRlMjBNOHVDaExvQThXelIvYVdkK0h2Ny9FT1ZHejN0M2dkNWJxY3VYNlFWT3g5QTNPYmNUcWNxWjRHNkNTYTVwSzgvaHkwOWFPbm5yYU90aUpyUitXbUtuSnhoYXdKNmdOMU85TktjTnhLSGRWYVBXenEyc212d2VLQk5FQUY4NHVEWjBaTGFuS0dGUjlxUGMwb2tNODlNdTB1MGFnZTNvSFpXbWE5RnM0ckZQT3JMbzc4bU9ibWc1cnJVNnIzbitkaVoxK3pJbi81TVA2NTcyc2pwV0JpMFdrZE1XcjJKMjE5eTMvbnFRNlpZeit4SGNHenl1ZEJveTFXbXhYYURKL0ZmK2ZhVEEvajVubHZmYXBISDNEZVJBbndSL2dabEs5VnVnYmpWdU16NzdqT0h1d2hxK0dhclUrc0V5VUt6UERBOE9WTFR5UHY1QVZNb3didC9KMUNyd2JPT1J4NXNTRjNMdWJZTVJhVGc5NVJ4Z1hJNHlqNGJyb0h4dEV2eHJlek9mZjRtb0Q5dkdqc3NvOCtwcnluTVFNanYrSWVjL3ovMkhzVEhzV1JMWC8wcTZDOFQvcS9wNmtGbTZTcW5GSkxMNkhBUUFKVm1NVGJkR3ZrTGJFVDIvaGlzNWlyL3U1L3hZa0lMNncya0ZYVlBYMmxtZTVPSUJ5TzVheS84enNGbXRubVpDdTJKVHdYeVJHM1Z4dE1OVWtBM21hek04TVl6dlF1amdUbUVUY0tkUm85NFUzWExqM1RWelhiSm1Qc3ltVmxqSFV0MUhKbTh2NEd6NFdhTkt5WGlLL0VKc1lvZ2oyWDRRYUFIRlJ4enNWTFpXOXB1eVU5KzhYNTlJcmxYd28yS0M1OUpvcjc4N1QrY0Nza3ZUbEtOU3FEMklkUnhWanBZM0VTZE9lU3ZIMWNqMVdKV1ptZU9EdUg5Y1dZTm5zRnpVK2hOd091UTdiR09PNmJyVGZUdlNITjR5NVYyWUJHT0ppVERPTldOSFEyT3NMOE5GZkh4VnhEYjU5bkxldkhsSWg3dmlWZnpOK1FQNkY0WFB2cU9HYkRWVDBWOEJ3bGViM081bE1FU2ZWSUEyUjZyeDJLMnpGWWQ0YnNLZnBzbkdzNGpHZjQ1alNlZERadCtHajR5TGR2KzhnTzY0TVBrOWJ5R0o2SXVSK2JhOENwcHJXbnA1cGlKYnFLM3ZVVUh5YTVNYW5UQ0FtSFFjTDVRblFVbGhNSkR1bU12VmN3UDFMbVRQOHcvZ3hjSDd4VWVYZXAxZ2EzeHJmeG1sU2ZvWGZONDZkTVJwRjdNOE5yQjNxendXb1NGMlk0NE5GKzFCUzV0eVMveSs4YjVzbWNqaWVBVlVwaTUzcXRONk4raStpNUs1M0djR09jcnhYWmRxeDc4STduYWtYR3FnUXltY3luVnlmbnRwL05zM2RiN2RGNFRKcHd5VjJhWTFzQmY0YzNERTNwWEUzbnhUb2pXVlBDZjcxVXh3M2ZsTnF4MnVuWm1yU2VtcG4zN3hMT0RjT3JCN3BuM0pxVExTaUdXem5RTUgrU3FjSHRES3VLMUFzQjk4bEQ3eFZrUzhhWjJBYkVPb3Jsb2t2SG8wTG83WEhoZXdqMDdsUTNydW1KWVNaUHNVWGpHdENMaHZCUThHcWdlMEtCZmJpQUc2N1RjMVZmM0JianFLdE9UWFFmM21ZOXFTNjhsRXVOWWhjU1RLek9JcDFEejN6Q1BVRzRaWkw4VUJWNGNJdGl5SUJmQUd3ZHdIaENEZ0I0YU9vcllxY1UycVB5OWY3LzVKWi9qZHp5RmR4NEdSNnhMQ2RHdjluWW1nbDI5aWpHZzlYWkRZUHNkMm5iTnI4VjNFdFZZdFptaHVjcHl4TktlT3RxR3MrRmFqbE93Y0pZUlpOM3F6by91WEM5aE1Ea04wbE5pc0hhSzNUZmRyNlhyZTlFT243NTAvMkVjNXpkemVwVXh6M0Z6bit2MkxtTXVoMjhWbjlSdnlQUS9RWmpka3Jha1VmclVIRlBVT3hIWUR3bXJvY2RJYnN3NlRtblNlZDhZTkxIYnZ5bXZNRlFpelBHODB2ZVVVa2IzU2U5MkRCM1Y2NW5UY0pEZnQ2SEJwOXFTV3R6ejlsRVpmVVR6b2NMbUMvM3Jia2xTUThma2RTOHBQSVV2MXV2TmtpYkxtTmJuL3BwUzB0cVIzcnpjVTU1K09rYWsxNkpRYi9aY0hWdnVGSUJKNUx3dVdScWo3bElrd1djeTVhVUtlR2NMNmkvTjhBbjJhV2M2SmpmaE1nMmpMM3JFNXdvbHRkSlRUNytXOGF2VEd1czMwWnVHN2dINnROTmVGOFNUbGVzLzlKK2FjWE80b1gySlBUWXV2UXM0dnNvQUVjY3lVblVORjVNdU55ejlWYWtxVDdjWDRYbElyWHdlWUQ2bnpldzZZZUZ1WjZ6WjZxZ2JWV29UMGt5UHIySEJiK3ZTKzRXK2d1dkMvb2pVbjJyRnNOZmw3c0R4ZXFQeTNBQVJhU0c5SytxbzVOYXI1S3h3ZSs1WnZUamhxM3phMlQvTDFWMG42UlJZdU1ZOFJySDdnbW1oOFJtVHQ2UFlyajRnM1hEOEV6Y0Q0eGluS0VmVCtKSDZzNWUzenZNdTFwcjJPZHpubS9JVTE5ZUZoYXZTYm9JUTFiSWp5dFlnMVRGL21kQkxwUWk5dkdQaklrYW5uaXkxdm5JSFJualdxSnN6VFBsbEV0aVdidjlGbUw2bTF3dDdibFljb2w2M3lKcmVwN0hnZktBaTdIaGNYSFpPbHJhUjBXUWU3RmU2MUVaa3ZTMnB2MWtkTERQRzY3aDkxYUdQOGh5ekoyeHgxdXB6b2x6UExqWUo3bEZMUGFpWE9wNTdQclZ0WEhKM25DTUNUMEpKN2VPNDlQK0dkOU5XUWcxcWU3dTFOQXRWTm1sc1h2UzgzZ1BZK3REem9qNE9SbGVvQ3cvWmRwTEJJK2IyUHRuNW5lS2EzR2I1d2ZtVnRSK0w5UmI2T3hlSjMxMG5zbFpMdGwzS2VreFFuM1VIQThwV2Jka0hRelM0Ny92QlZ2Z2dTNXdMK2pkL2hZM1hGMXVWQ21uRGVhNnNkSDZMNEVuNUVicmtjM25sTyszbE0vZFFCNnVKdHFHSjhTSzVJWTB6cTFJbTIwdTN0YnN0WkFjMVd0dXBFcjFhcDhWN3hYZ29weEVsSFB5bk43VWVHNUxld1NZSGhlYUVrTnpPcmJPYjFZbUs4NjZ6cjEvQXp1bURCL1pqN1FOMDd4YldmbWU1dGNJSHJJUjYyd3ZWQ1VteWVPcS9CZkM5OUFMZFhhNHlPYUQrK2Q2QXRJNnV4am5VVlJwTTZQanBoaVJ4a3AzQUNjZVl3eG8vVloyNXkrN1gzcXR0OUI1emxiTHh0emFVRnNZNm14N3B4NlM2R0JQbkhWYmxNdUNjWFZmb1BJZDh2YTN5SWVmbWhPTkZlL1U2a0pmRUozdDRqNXlUVnp2cXhMK2hTSjE2MXBTQXc3dmtxbTM3RTZobDExbkVKSjRVcVorbUl1UmozUHJXQnVkU3pIOGRMa2F6SXV3L3lWcittOVpjMW1jMCtHQy9rNkY4MkNYeE5mZ3pCVEtpNVNwL2Q3bm5CckVCWDlYdkZma3I3RDM1ZUl6UlhLSHhYZ3ZTdlZlL0ZHMmZKR1lVV3B2MHY2S3hmbTRFbHNUeDZNN2d4M3NKZWJnNjlVRyszeXl3QlZGZW5jZXg0VldOVjRNREFkNkhkajlGQXREYTJCV3dHTUdQTHVrdmlMTFQ5dWtHTWNqdnRwWkdYamM3NXlrbkthZ1Z3N3c1UUpHUTNmU25wUG4zeGZQQ2ZrMThMN0g1MVU4aHNRUFkxVnFWMVZKYUpqbCtiRy9acmhyMHhoRThvN21sbzZQdVZxRjREek80ZTA1YnJPeDYvSTlLaEsrUVpmVU94Q3UwTVQvbzd5elU4aVBKMmM5ODd2eitPeWlmbWlwWG4wbnVhdlBjbGdmcUgvS25HWHcwM0VkVXpiMmVldjUxeS9Jay9aSnJDREp3ZEM3Q1RVUmFNdzQ3U1hTZHhwdHpFZUc0d3NGZUs4Z0Y1WGtxR2hkUllaRCtySWVmOFg3akpURUpKVGl1N2dGajlKdHVZR0xZU3JTWGprZ201NHV4dndVMU51RjdKbUwvYTlUZXZyb2VrUUVFL1IwZHB3TzRWTDltdWRnU0hoN24zZi9ManFHSnhKOFFWYS9KTEd2VDkxT3hEV252LzEyOStlNy85ejVtbWZkUGR3WkN6UDh1TlVzUDFvc3ZRL08vSC9vdjJ1bU9mZkREN0htdVhmdjdrd3QwdTRlN3ZyamF0VDAybXROVEt0UHVueDdyVW5pdmNtTFM5S1ZmYWx0N1Mwd1ZkYVVUZFBEU0xkdWE4aWcyZXRpejZXb0RvRVhQVTJxQnpqYUhVU3FMTmhxVWsxeWhJa0JaOXVCc1VtVnV4SFNISDBQckZESGxOd1F2RFI0ZG1hT0hXWGRmKzF1KzYrUFQwa0d4Y2xFNFNWczlSaHhQUitaWHdmQUhBcXJ5WnV4WGhQWHVkL0JkK1pUbW5XaXEwNDhtYW5rdFpIWEhKc1Mwd0NMZ254T3VySGhkV21uN0o2WTliNCtRQ2NRbi83R1d1K0lzU0t0UDJWWlFMRWtyNU9Lek1aV1F4NUlLeitIUG1RWlFPTFRFeFhvbnNub2ZEcys5TzVvTElNZHJ1RFV0ekxWSllDQWdrcW1iV1lmQ0Z1elM3cm1ia1pJUXBpOEdJOVlpSnBsbURPcVU4MGZyblFYbysyNnpUbzlrVXZDZ3Z1MEk1VW8yKzNUR1drYWRmbGdxN04xNkRyN3pYbGM1dGtJNnJtcWNUbzJRWHBlTUxaZ214MXgyL2NoMDdJa2tkbGxVaTJmM2poNnZpUzZab2trT3lKUisrUEd2dzJXVzA0d1VtUGE5eWxETWJCQlVYYVJyYlQ5TWg4MTZ5QXh2ajlYblFsMG1aNDVUMkkxbVYveUxGSnAwMjBEMDNQOWlqa0EyLytJZGw4bmlKMituOXl2dlRXbUVSdFZHbDI2aDF0VFJwSXk0K2tsNzVOaC9FMGsvMUdyWlc5OFhSS3JDblJiYkMwSm16aGEyNGtHMldEQjF1WEgvVE1qbWU3ZSttRkwrQ2szdDQ2eVVhVE5XdU5iRzNvMzl6SUNQRlIzTmlZdFZ4clFpSDlPRSs5N01IdHl4TUdNOW9vRXJIVjJ0Mlc3T2wvTk1KbmdDakxLckp5cFhBMFZXUUJydmxmYjhjcVBWcFNkOWx3VXVSR2NZcGNwbW1rYWlZMWVNZzUwTjFRRFBVWE9KZklITTNqZ0RBak5xSkt1WTVqTlNLb25qTWdVMFVNenl3ZTlzemJXdE5BSmhyVkoxMENrWTlEZm9QTG9WV2ZOcFNZSHdDU045eFBZYlZkcE53d0JzOHhJOVNxeUpCU293QUJVRWE0dU9tU2g4SXlOSTlRWXdXdEtTRjROVnlwYkR5d3Yyelg3a0NmY0dPcTFIcUN1Vk8vTHB5NXZWODFPWS92TitiSlNXYmZhOThKN0k0Yk04cXZPTXBHSmRHeG50Z0ltbFU0dlVIeXhxdGQ2Mno0clFNVkN2ellNMUpnaEZiU0NxOVNBMVdLRjlyWXY0YlVBZG1pMnZ1MTd6S3hiUzNXNGNkd3lPaHhCTzRaOEwxcUpodlVtN1g2VHNBdFRGRmYySEdRcXpzYUNPSnhBcElraVNpbXJBNjJ5UkovQjU4Q0tmZEFUbUxCaURQSStia1NLUEVQNzdaR3E1aURMRnFHT1FUNnRkZFpkSml6bjdDYUF6dWFkSWFONERHYXBwS3c5bUJIczRETkhMR2I1N3ZJOXQ5c1IxOGcrT3NiMk5aYnUwZmNqVmRwOFZZNTF6VzB4SzJBc2tlcWV2cDFQdFk1UU5UcURULzJZOHpWNWxOcHU3SENsU3d5alEvVUtCMUZ5dzNNZFV4WldoajlZcVJqMXZESlkxKzlMaENtQkYxL05qaGlyWTg0MitGa0U1ODJEYWg2d0MzVnA5QXA2UUI1RVlDTjE5aU9EcHoybnhvNk5XQVpKMGtodHVUTVJvejE1NjRMVm51OFl5QUpTWmdwNmwwL1JnMGU5N0FKVnVFUitGKzRLUUt0VzBubVJTaGpvUU9LQ1RhRHo2Mk5zL3dValVzVVl1UGFqTWtLZ3NzQkdnKzdHVnVOYjhmQlorWlIyalY1UFRTUkxuY1pXbFVkaGwyY1lKRU14dS95MEFMTkNsZ1d1R0t1T2dleE9Yb3pSMnNtT25jeEpZbHVSQ3AyZm1jL0RWNEY3ZXY0eXV3MWlwdWVxcnlVWjd3REZCdWprVisxNXZ1clhlcTdLdWtqTzFmczFzS0ZYNUp5RUdOMWpyd0N0aXRtd3BucXRleTRhUS9abGpWbUlwZnVNRFBpQ2ZKT2xGdU51dVdsbFZiSDEzZTNHUGZnNnVqLzlmWGVaK2Y2bXhONnRGTmI5UXVZZElMMG5NWFhEWUk1MzdpNkxZS0QyeHEycnB6TTJUdHJ4Z1cvNy9XWU9zZVRSdmRIWklieGZ3c3prSkVpWFFHWHJLOGpTa3E1SXV0T1lteDFoYld6bnEzNmNZY1JvUW1YUVZoMDN4TWxzamU0cXNsTWk2TWlKNTFDVWJhTE0vbThHcjlOVFozK3R5QUxZUzkrY2h2WFVqaHA5TWJENzhuemRmM1pmWkRINzM3T2xISWVSUEo0SDMrUFI5ZDBnQ21TY1RyS09GWXhBN1ROenE3Yk91N056eUpqK0dPazUzTVhubTVPZVJSenhUZWVlMmZlVndzN2cvaW83L3UyeER1Kzl1RTI2c2ZkYzFhbmo2dnJPVU5aa1lmN1VOSHg2N25xeEVYUTdteS9kcGoxWDVNRWNLaXlkZWpJbjZBaC91bU1WZElOUC9HVG4wZjQrZm5TNnp1eVkzSXl5N0U0Z1E1MUdaRUxIdVh4MWRaZHZwWXg3TWVpUjVMK0ovbk1WNlMzV1l1ZjdVbytldC9uUW1TMFQ1bmQvTU8vRjVpUDZYVzlkYUs5allBR1JRVzh1ZGV4VHZPb2RjYVpDSnozQlZyY2hkTy9QM0VuMG5hM0ppL2FKanZGUVBmM05lZlM3TXQ0UHd4TTk3T1AzcWdZREtGRTBWM3FPL0Y0OG03NTAxdE9kN3pPS1QyUm4wczBmMWdCaUJHTkEyOWpmVldmcTkvQVlRYWI3N3hhdDVUZkg4Si9HQnpzTHBWMzdabllBa1U3ZkhVQTMxdUxkUGNkSHg4aFdFL3RpcEhpMHVqenRYR2hndmJkUUpYRjl2THNuM0RtSVB5cGUrMVdMMTlQQjgrTlU4V2VaU3FWajJjdUNuV0dSYjhpN2tTbFZQM1cvVG83TXBZSGtkNkRMWW9SMDdWWGRxR3JJN3hlUG95OE9zR1hSK0F5YUszUWxJUldwQmc4Wk5iUkd5UGRjbTRDZUFhUk5yTW9OcVByTWRJSTYzcW1MWmw2YkRkdm9ORUpMQWxRdkduZHQrT0lTVjRLM2w1WXN6TkcvSDh1OEZtSjVvcjcydHVqN1AvbzBxNXpOWXVrZXQrekxTUWFPWnBnK0lUazFkb2ZmbjlNby8vS1lQQ2pZZVc0UGVVRjgxOWowSnNqZlgrZ2VWOU1kSm1IWUo1bkNVMmdDSHZtdnBaRUVWZHo1aURBZ1VrUXY5b1V6eUFGa3o0eFlicWw2cnY4c3RkY1pkUERUbWU2eElXR1FDWENsM3YyWmFwSUxPdXVlUVQrbkNBSWFPNENZNm5idmZURVR4MEtWWnpUTG1HU2VkOSsvN3pRbW1ObUFzanhoLzBmeEpqanVLSTJtVnVLSFZrbk0vejc2VGhBYTM1MmFNMzA2eFlxS0t3MTF2dTJvMGdiWmxMdFZCeGpsOEZyOVFzYityMjl4dzliOTJWU3ZDWFBLaElma3Zpa1BFL1ljUUdielBSZkhWcURUNjAwNkJSZENmKzNMSVlwS2Z5YVpyNzRHTWlsaDRGamcvK2E4VERXUW5VSEJyRXk1OTNxZU1RUHA1ZmJzYklVbUx5NlJ6RDZMVGlyWTViWS9ibnpWMmJxblNlWlF5Y1NsYjlESnRRQUxWeU5TWkh1Z1NuVWY4alpmdTh4Z2ZhNHpYSEYvcmlTaWxuU2NyZHY2QlIzams5ODJHMVdkM1FEanRJcmpoNUVtRDdjN0hWT1Fqa0YzK0taSUNXUlRxcXhZblJTcHhyMm95MGxqb3NnOVg1VUZ5SFZRbEZOYXNadklLcWh3Sk4xeWNPd2xxZUNZK2NBV3l0YXJFS3ZFaUl0dGhtbHhsVEJ5NGNwZ2pNYW1aeTdPZDlvOWo5U2djcVJoR3o3SUdESmVNdGVaemc0WmpQdzlkL2NZMjJwdFhOMHpJWDgxZUg2TWg0ODNaT01pT21ETWl2VTM2Y1NkNk5QSXRUSVZJQm9yMXZHNmc2d04wN1dwMXhXSkNYRm5lc0ZWdlRhamQwYkxianZaUytwSHpLR3JGTi9LZGdDZFNwUDI4Sm1ncVNkVjd0dkJOVCtQaWtyWXFNWHMrU1l4UDFVK2k2Z3BMV051MzNYNGRDWGpyZEFvdXRTK0h4UDBMM3JQNGZTbm9GWk9JbldPVjRTZlFhWFNqcnJiZy9rLzdCTWRsSG5IdXdaM3Z6NmV6eVcyazA2K2M4S0FrNmt1R3lheVNxc2wzNXZwbUJGOFpXYjhFUVV6Zng2YUgwR0NnbHg2TmVWZWpPVml6MVU5RHRuOXVQckFjMk5rdStGY1lmMVZPOGhVVmlEZWppczNWN29IT2FnU2VRQjByN2tsNEVOeUxIdXAzWnlyb2pqYWpmUUMyN21WbVRPdHdQTW11UEtiZDVGTXoxZGwzUVFobStSZlBoVkhyaFpCMEpkRHpxdlFkZGxkcWhjdytDbVNHeVlNZmhrVTU4UVRiWU1sc1Q2K0JSVWxpcmR4OVhHWlRtTVF1NDhWZVRqSHowaGlNSzdocktmUVFadkhIY1FneHV4eHNTNjF3MjZudDRJcU42VGZPNzJWV3VzaDJYNWp4R2dCTy8vMnRtd1pXeE5zZmVzY09ySm9MR2RQVHdCT3lsZmw3cms1Yk0rek94L01INUh6STk0Yi9BYXowblRNdVRXbWVlaFVWdUF6Um1RaGV1ZXpUTUpscXA5N2dLZUJMbm10ZHJWOEpWais5eG1mcnFwQlZXWlNUUSt4eC9SNW96U3ZYb0IxbTNSSEJMdlQ2RFRDSXN6K0tyNHYxVys0eXNIdHk0Q2l2K1hhb1hzWTZKNzUzWlJIRjV3QkxnUzVWSVg0V1I0UjMrNjVpanhFT20ybGU1czZyQnV1WU1KNEN2NUU3RFBIUU5VNkpEZXkxZm9VZGMzb1VzODFjTWVscEt0a3Q5TllxWjBieXBiQzlsNmlPNTR1cnpJNnkyd1JrUmhSL2RkR01ST2J3eE1DZ3RINGRGTzdnSTdycEZXV21EVWE2YUxObHNUU2liMHdYT000V0hLdkUzdnJaRjQ0Zzc4Z09KekdwRFZEY3BDeXJkMGtQcVh6N2EzWkZtSkZxbSsxREdid1RYeEJmbU1iTldGaWVPMmx3V0tNcllnN2FxVTVERFNmSnBHRlpMMVNyT2o5MU96MGJOMGY0dlhIdVVLSTArcHMzVTNzZFpMbjF6ME83SUVDWFg4bW1HMWtPTTkwNE1WTUFuZ09ESzRjSm16ZmZQNE00TzZwNHF6dlBFN0h1R0xGSnZJSjU3cHdwMkljajVEdXA2WThURHNuNFVvbGlobUJOUmlKalY1U0NVNDcvSkxPWklvMGZGWGxCbUVWdmkrc3l3RmZOV1pnWFc5b1U2UTV2amM1TDBtK2xPTGk1cWJFMkxxRDlUcGhWazdtQUxoQjNzWGRqRHdEOEFESUhrVTZVUEZBWjJCY1F2WU1GZWptSStMN0I5ZzRCZDFwNlQ1aExhWCsrcmt6dG9NaDJBNWVEZmJiRGVNNE90dkRqTjJTMEZHUlBlemgrb0szMlJmT3dUa1pjU1lrRlc1d0Y1RHZDVjI2b2FvZTdrNGVtNnptdjAvc2xBUDNuRzNURGp5T2d1UDBETEx2Q3R4bFhxOTFTZTRZT3YrRVlCODA2eW5HYm96dVU3cEcyRjRjTW9iZlEvTU9yZkhqWnVDc3A0cFAyVm95T0hrdnExZUd1dFd1TG8rdFBZejdkUlllZWovQWFFTE9BZGtjR2N6MXFmT0FtUUhRK21LZGttSjFVeCtlTUxobDlBM0JWTmRmeThnTFpQc1BYMGZuWXBPQjd0Rjg3dU12NFNjVVllZzBFbDlpaCtFUys0YTJMakhvZkw1MmVYZUc4YlpxQUhrallPb2VvcytXS21WeVRjWUNuVTk5a1NXdEllblZCb2xPeStxOUF1ZDRaSGpjekpTR2dPRkdkZ0RVRUxDdXAwbUQzRFB3Mm9wYmdyMG1HUFBKVkpWdE9DZElkNWhwWG5lcElya3R0V2tYQW85VUVnTFdGL0txelhXQjdyRDFHZksvVkJubjFMS01ZRFJXZytZSW5UTXc5c3NtM1JGc2lFRklJOUJ6eFhSenltYVpZdGw3Z0pQSjRvTFRlSDFobVU3ZUY4djJCSStNYk1LT1VDOHAwemVEcjkxejNSa2pUYXBuNHNLdHA3Tk0zaDFrZHlDL3NhNlB4b3ltakpsUDh0aE8vbjNRck5ibGVQMUpIZ2Y1dnpIVk01aXlzcjdiOFZqb21aaFF3bEtWc3FwbTdhYzF0dDJRdkdwRHZDanN0dEE1R3JyOVprTk11amVmMDJPRjJFZXIwNjRMejNETzVqS2JQVjZSTmx0MTNEMDdwa2h4Q2JmdmtsSjJyY0Yyd3pvbFo2TUd1dFA0cWtpTXE3ZUd0c0ZPcGxoSDNpT2ZmOVgzRWthcHBjSnlVYjg2dEhWSkRFZHNlM3RlWit6a3A3WXQ5aHpyNUE0K2ttSWp6YWQyR0NYbmR4em82Yi9QUGo2MTEwdUpiVVVXNEptcmN5bG0wdCs1bVRHZXZ3UlB6cGZnZXp5ZFM5VldKSG4wTjR6ZW4yVC8rOHNTY0pkTURwOXBQbzFIUDdwNkdPSThZdFltZFUvSFhiTFl1bE8rUE5WTko3K3pXMTkzaU1FV25jWFIvRG8yMkVKTUkwZVpWeUpGZm94T1YrV2ZudWU1Nm5KZGFoK01EMm5Bd01URlIrT20rM2V3cThuRHFsN3IxWGVZQkZNY29EOGc3TmtRWDNJVWFiam9OeHRMVmNaZHZVbmU1ZmkrQWROM096VFpkdDJJVTl6b2pnODlWNlYyYVBKMkhlTjNic2M4TXNhMmRaaDI0a202OWN4SVRzUlZzN2hIWjVlQjVMaE1LYzQwbGZyZEkzOVcyazRjRVdZMXRZWDJLWW5CTXNpdlFYYU5IcWUxaUdBL0VRWXhpcWtzMEoxd2JuZ2NvNUthRDl4VkNkY21xS0JYQ1BPNDU3bzZEL1VoUzNTZmpjUW5NbU85SnJqRk9oempHcUQrRGZYUDZacWRpMnAzSUdlSm1WeVQvTjJ0R1lxTGQ5Vy9oRW5zYk4zTEZWMUlTblVuZjFPbThQTmR5Y3N3VFBHMEUwTEI5enZBL0FPNSszWUdGNTR5RUdldzR2ZjA3SkVPQ3ZmSUxnczFLVHJmWllmZnEvME9NWU1vNElSQ2cvMkNzZW03OVNoeDhlNnNwVmlEQ05aL3dydEwzYnVFT1lqVVFyV1JicWdmWUEvQ0hYeG9yWDlTVzREelJVWHdMYVZ5bzdtWVQvbjkzNCtwN0hVTlpWeVRiMk9tS2krSHQ4QngxV21SZk5razF5RzFwSnpheWNjcjFWdm00N1ZFM3dMRFRHbVpQTTcvSHQrZlRMeDUvNzNWd1BDSDFjdmUvMjJZdElCUnFqVU1GY21OTG1ObWFsUkg3TWJXSkdhN1k1ZU54Tmt3N2NoWkUyd0x1ajFqSm1XaWp3dnArNXlONTFDV1Z0d0pWSldxSWU3V1VtODhUeWJjcE9wcXdqalRBVEpoZGUwVlllM2Fhbkp3VnVZVVptVXN5YWhmaWxIeGFpWllyTDhVU1NpUFQyeWFZNXovUDhpZWx0MnJtcEx0aVB3OFIydTNMV0FQSkxnUzFYT1htanljSTFzUmQ5c0Q5anpjQ1Jiam4waTMxbnYvbHJLVmRxbTRRcjhXd2VDT3lkbVVNalY3bWRqb0lOUGRUQ1NkUmMyNUpnM24rVzVRNWpiVHNRcHcvR2ErM2dUeU9uMm4wY2phMmwwK2NsVzVzU1ZyQ2pWZlJiQkNTcTIzTW1xRHFTazNmTU5yejFRU2c3Szh0bHNDQ3hIby9tZzdLS2pmZ1NzRDJhRFQwK2VadnRzbCtKRjBYUWdHd1IvcytTZEo3Y2JYRnVrTVZRZjI2RUsya0ZUM2NiZHVVbk9RNEFyRjdjL1doUWsvUjNrZFFHc3BBSmVHZk82VWpaNWJtanhtWWFiTS9tbkhGNGlkU2RsYW9wdkozVk4xZmk2cDRjQ3l5ODR5SUJwT3JuNEM1NXVMZEMvQ2pLU0pyamM4MGM1MmlGYjkza292MEdXeGZHZlFjbjdaVlozWG1vOVRJYTJWM1pkUk9PZmo2cmhlenpZUDJINGtma0psRWExTHB4MEdndDB6QXR3RHBLNVZsZTNBcUkyVzNSYjJGWXJXeE9Rd0tVMnk1M3prWWx2RXRnMTJHaVl5bFI5aURqbU1VMkFNTnFsaGdQaVJBbDJUeFMzK084N0o5TitRWGJzNHcvWHRhcDBLZDVqZHJZa2FGNng1S2xmN1ZMb0c2cUphcUd1NjVoYkNrMTRldnlqWHplNUk3VzNheVE1cTNoUDIxM1RmbDNyY0NIVVc2YWN1ZERvdTBXbVlkRlNnc3Y2TjlyK1Y0SFVLeXF2cVZLQ2QvQi9mNkk2V2lQOFU3NEpWb290eG1YalJUL0V2enRSSm41VmR0RE1JN3NvRHNWZy95WVVUbXdKelhGRDdyR2k4cUZoMzNWdldUZS9WVDJma1UrT0N6aGUwL211NDBqMDFVS3VNYlhRR0dHZEtkWElyL3huUnkxRGZWZER2aHBwOHc4dnJQTnF0cjBpWHZyOFRDekwxcWFnZGRQbWVwVnhYS2c5OForajhaT3ZEY2E0QysyNmhLcW5WTG5BYjNCSnZuNnZITHgzN1NycXpnVzJiNGt4cHgvS3NYYi9EdTBqdHdmT3hIL0N2N0pYT0MzREhWVStNVmFuK2l2M05lbWlOMTFQZEUxbm94Skt3OVdNODNLM081RVU0dnI4c0I4QXZ4QVZ3QWViNkg3djViMnMzbDY3N3ZZeGo0Q283dlRqbndBL25IcmdzQm5vUkY4RlY4ZEMvTURmQlczQVVYTUZWY0ZWWHJ4TGNCZGZxeWI4dWw4R3RPQTJ1bDNILytLMXY1TGRXTjY3cUN4ZlZWQmFKcTFJYjhaa1hQYk4xcVBZeTlYVjFDWEkwMVJTekxXNzdUbU1BY2pMVG5RYjhaZDVkSHZNUEUrNi81cHBnemZNK1I0RThCc0gyMzBQOUo3VlY4WE5wYmZCd1pYaVFreXVJZCttdGtLNDd4ZTlXck50NDlTeWZaWCtjeFo4SmpWT2R5UXJoTDBFMkU2eWY4OGdNZmxwZFpyQlMvT0ljRUtmTzU5ampIQ051d0xOM3NJK3hLV0dlZkZWcXYyclEyYk1iZGp2REZkUmROeHVPUldRQTVCcDVOZEE5ZHd1Y3k2MWdwV0RNZXAyT2pYTzZhaFg3Q3hnL29kS1lIVDJmdkxCU1QzUXNodG9DNUpjNERWdGwyNEh1TkJqZ25zZnhmb3BsUE5wOTlHeE9hZCtPZWRMWjN0ak1kbXlIK3N2UjFQREZKZkVMa0UrWDFJZmpkNzhKTm5PRy9MSEx1cDRKcnM2TFZWcnZDTjJBTWprWHRPY0VwNVE4bzh1M1BaTVg0eTd2RnBBTDZWNFhqY0dkNUZqY0hiY04yTzNTY2xnZytJRk1QV3kyL2hRNnc2YTJBWHBuTHU3eXFxMkIzL3ZUNjBCeGI1Z2JZdUFvZHYyUy9EamhBWEF0NE9LRTJ1eWExcG1SV0NQY2IwK1JYTUQxQWg4MTdVVUE5L1BHWEJHK3VCeGR4SFVneHFaVWIyVDVYVTE4TnRJY05jMVR5aUJYb040QTQvakFYeWhRVDNncHh1MXRNRjVvclM3WWI0WndqdHNwQjN5NlJraGVRUGM5cWI0MlpXRkxZMU5ZanZRWTNSOFVxSFV6d1k3SVl1WlNQdVlFTDdHODRYM0NYTTBYeXBJSjVoZVpZRDRSRjNoU1ZOb3JCNTkvd0R1UlBrRy9ndndvbGpzOHJPT3llVU1TMjgzMHJzQ3k4OXpldUxvdlJnV3cwYklpdWRVQ3Zrc0U1OUtyRjRqSlZLY1R5bFBNaStjN0FMZFNMTm41N3hMOThQaWp1ZWRPZHludWo4bCsvOXlhb2dMZG5Cc0hlNFFWNWhKdUFkOUZnOXBYKzdVUnRBdTlPRXN3NkVmR0xtcDdxVVZ5UG1WcTJDVGwwMjE2aHFSOUM2OGZyMGh0SGRTL2VWZDBvejdMYmJHLzMzdDhGU3ZkbTBUQVdUUmVUN1dPR0NuU2ZRUzRLNzd0NkNDcnhFaVgydkZSanFvaWUzV01qK0cxY00zYWlaaG40L3NSTHNQTU9kN0IzQU1XTWVGaUFWMWoxbnFCMlJHUS92VDBXcGZHd05ZNjM5N2hYeGhsOUt5N1RYbFFrRi9kRG8valBodEgrUjJPM2FrZGpDYzdQT01UbjhSMmRxQTNWcUI3NWdqWk1lcnpUZForcEFMblFOMmZJRnZGbSt4ME5TZHhxVFJuVHZDTVdNN28zcGVwam53OHFHbnJRVzlCd3grRTNYWkRHdFVTZmtlOEYvS014RVpTLzB0bjY2OUpuZHFCM29jSGJQWUVRNmZsOE5UaDFBUWMzaHJtalh6Z2JPMGo5cDBFaXBPSGRWYU85Ylc3ekJmK2p1KzVNSVkrRkFSN2tPMmhCN0dvdmJxU1k3MERML2FMSVNkM1N6L3BKM1U4dnBKSDdKZlI3MnVOYjI5TDNOVVJmRC9IVitWNnFqU3NLK3pHN1hZYWMrQ2hnTmdLa21zNG43MkhJVDIrTG80cXFhdVU1NVRVNFhSNnJzSnlTNFYxajNNK0ZkbGozSnVpY094dHdtOXM2Rm1KLys2b3VHN0kzdWxka2NGVE5HcUVQNHZFczA3MGlhVDVlMzgyVmVWZXJOZDZTUTJPNG0xV0NodE90YU01aWNJOTNteVY1ODUwb3I4Z0p0NXF6L1JhSTh2ZGlPUGFHZDg4ZzI5WWF0S1hsU0lKSzZNRHRTRkxIZnlUUFA4UjRCRHdlbVBmak9VaW80UGxNT2I5dVorT1NLOUYwS21TVysxMkFKTVRubzk3TlNJRjk1UkxhdWV5UGFqN2NPNkd0Z2xuRi91enRBOEorai9kNDVMZW95clB1WlRYVENFMTFHVE1RanEzcER4SzRxSWwrNVY5cGIvTDlqRlIwVjNOWUhNdzNuMVB2Mld3Ly9kUHQ2cE5WaVJoZHA3WDkrQzdORlFlWXRiNU9MY24xakw2UCt6eW9rMzVLUzBXOG1BaDBWOWNrYndleE1HU09oNmFXMzUweHF5N1ZKc2N4UGU2QmJqUzludURZVDR3WkQvMlpYRkp1UEFpWFBjdWJMODVPSTkwNXZ6aWU4d1h5UU1lcUVtSHV5ZmdISGNpVzhWN3RKN0EzZFpzckV3V25WMmNIODNVZmhUTE5lRit3V3U5NDJaNC9VRFdUazIrdlFBY1dFMTFqUUxyVjdoMjVLRC9RYzVERzNxTHdaNFpNZW1qaHZWczJqT1o2Q2JncHdKN2FMaFdwR0d4T29FTHNFNUZiWi9yc0MxbDhUb1hZb0xLNWFWeHIzaDBqeDZMZmZjTUIrdkYrZW15V05UcmJLc2N4MGdFM0JhWDRCaWJaaytYMmxDUGx2TjlnTjkzWXl1c09FdkdqOWMwMzJjYmNlTXpySGtCTGpPYXYrZzNVejVYVmU2R2hGczA3SGFFMWNzWWNCaTJzU01Ua1Eycjg2UHAvVndiUTQxZDNEM2FBK3R0OGRxUTQxMnBHS043a1p3c1ZtUFZHT3FzRUNENXZhdVRjTzBUNXQ3Y2xhSGRqcG55dG1YNlBYZGJya2ZxT3RjNk81b0MzcFhmUVB5VzJoZG9YNVZ4bm0rZitJOWJ3QnNYcW4wRDNqdWJ4TDlqRXpqLzJqN2E2d0ljZElWeHVJZlc5Vm5pWmxDREpnbmZFemxNL005RGE1WnlwWENNemhlc0l5blFSL3Y2T2o2YzUxU2x6YXp3OTYvRlhEVWZwd0t4RmJLMkhHRGhPbGxPT1RLdnZmTkc4alBqOWRSZ3VSalpFUDFtWTJ0Q0hWMkoraUhnWkFiTWVGVUZyclIyVlIzWGNhMkhsK2xENEE5MWsrVmlqUlZqZVZ3UFFIWTlod24rRzgxVlEvOU1zVEhBVjVyRlU2UHZXR05zcTlCWUJYcFA0TDhxaXI4dGFVdGNnOE1yN3F1L0VRN3FVa3oxeGU5YkxOOTlKVTYzVUN6bUV2eGJrUnhONlZqTnBUaTRHOVc4NEZ3RnN6Szl5M1RmeEJNalpLUHYrVmtaUGFZbm1CUGdGS2J4d20waExDR05ONC9CTmlFKzNjL3hwd3JYbHZHbjgxM0hZbVE2MzE3dTU3cFUxK1FKUHdiaEhUcUpCU2lqbTNJeGlub1JuakJiNVFrM3B0Y09KK1hyMmN2emU1V3I1N09OVGtNcTFLdjlrdm5zN3RudHg4YzRqSzhYMlB1dHRPYk1pQnRialcvRncyZmwwLzI4NldWN0tHQStrWlIvQy9teGl1OVd6K013eXZ0OGhXTHM1ZXNDRTd6T2hYR2hZblVLYmZCVlhhTW1VQjR3YXJOZ1hyNlVmMzIzL3d6azVranNPbFJsNFZBdlpCd0hUbXl5alUzNHhqTDFEQ0tyU3ZkcExYZEhzSXZWM2RoSVRsS1p2TldLOEpmL0dHNkt5M1Q1bVR6NmxlT3p4V1hGRDhMaWQzcXVXbHl1RkxNdE9zTkFaZXUyMlJIakl2ZnhRRis5OVBkWnZKQW5icUczSHB4OTFUVTgxOHZtTmhTNTk2cnhMbHZrL0hXYlNhNEhzUEM0RGtoYzZyeTR4ZlUxUFVaUCs3cTQ0TmNEWnEreDBubjMxUm8zWGlGV1NEaDlDc1VlQytqVFMrTjJxbFQzOUZydnRaQ01Pb1p0VGNjNGlPazFlQzdVcENIMGJGSjljUXYramlmV2l0Y3l0V09GdFFQVEU3ZTBId3poc3c5MWRraHpMVW45UzlhL01qMHh4cjc1NkUxcjB6UjV1RFVsTWI2NFRxbmxibzJhNkJwT2VtNmZhdzFYbjdtdExwOThCank3bURjRzNyV3dIMFRxemVLMzVJbUJYRHFML09HTGEvT0dhYStYSTMzZ2tydWE5dCs1WW8vTHlPQklsWVc1emw1K1Q1NGxzYXJ4SE9IY0dxNWdUeHhtb2Nxek1MT25rS3RCZXM3MHhLVlNVQzhtTlJPa2ZnSHptU1pjZUlrZGhYT2FXQVlXNlJsM3pYbWdaKzdpTzRIbGVlNU9hS3hZVDNJYVkrRHV5c21ZZnZOMGIvNTkyUXEyaElmN2ZreDhJMDY0RUtvV2pnbW5kOUZ0ZENaTndpSGRjbHR2dVhhWk0zM3hlUlBUTVhibHNrMTBiWWFQbXRpRTdDWlFhck1TOFpVZUExeWIySjdiYXBLNVRQaTBFN2s5ZVR2Wlc5cHVTYy8remVzRFMzQThYOUFyb29BL1Q3QmQ4ckNseUlKZDBxOXZrWHFiclFBWXU2TnhraURURTIzYjkzdXVMbkhzV1Q0azJ0T1k1MEsxMmNCY3ZvRFZGK3NrN3B1cDkrR1dDa3Z6dUhYWGpITmNua2dXSk56M0orL2dXZTc3bjVkbkxldkhGSTk3bHRkdFJmM2ZOK1lsUDRNNUt4SFhMSE52UzhTMXI0NWo4cUtuWWp6SHA5UDg0R1h6S1kyMjZxbXVBbktZM0dzcDVhdlNKTUhOUEJ2WFRSekdNM3lDL0ptZjRFMmh6cExVeDRTazkybnltU29QcTRCcGIrWTVsaFc1NTU2dGFhRjN2V01HSmo5TjhpWVkzM3U0SnBqSWlRU0hkTTdlSzVZZktWWEhVankvZm5YZW8rRnBCQnQ4dGhhek5MNE44TGlCN3BsNS9GUk50QTFQaUJYSkRic2ROZERaalUzNnE5SitZTFlCTlMvbWRuZmZERjhNMVhHakp3QldLWW1kUS8wMThWc2tUZUpDR3NNbCtWcFprWHVrVDlrWkc3ZmRjK0V1MC9uNHRONHZsMmZIdlRVN09INE84U3ZJc1hHQS8xWFlEYU9lcXd1OVdHZlFOVFZ3N3ovb2VRWDkwR2FHMXc3MFpvTk4zLzhlYkh5VGJjZDZrWDVtWmYxNjNpMkdXOW0zQVhwQ00xOW5wWGdiZDdkUFhocmJnRmpIOGsxNmNmQWIxL1RFOE1MMzRPbmRlWWI0NURyVFUySUlQTW1hTE5ScFAyalZnNzZpaGZyS0ZhMGx5OWFvbVBLd1VKeW5QMjdVMEgxNG0vVWt1dkRyaFJpSEZFZWZ4SW1SenFGbm50cUh0UDVTU2ZKRHdsYVZOZ1Y1YXhwejRHa0gvQTNwQzBJNXdMd3Z4T2NydEVjbCs4cjhrMXYrVlhMTFJtRnVwME40OW9Udkp0dDdLZGZiL1NqR3cxZFhla2RFOXJzK0VLdWZDKzRsNVl5bVBUYXpYTGFFYjhtYzYreW1JTzZ5TEZheFVkVmtJU3hvdSsvSEIzaTNxdk5KTGR0VzR6bDAzL0xmYzFMTU85Yng5ei9iVHdqTzRTejc0MGFveXFxcm4vOWV3WE5ablpwNHJmNmlmb2U3TkRwaXRhd2RPU1kxOVR2OVZHaC8raXovU3FEN0RRYjNmeUI4NU9odjUzeGdkamhYSmNidThseXNudXZqZnFsZDFrWitUYjJINTdkVDY0THRBY3AvaVB0VlpIdWFwWnhlNTMxbzVGTkJIaFN0MmMzN25yMlNIbG13dGhmYVJJVjU3ekMyUTVCSXpVc2FlOFh2NW1OdUZ0WEdPVFZrNisvd29UVnQzQmRmU21wRlNVK1FXZGpseGFYQ2NqUEFpY2lENmRnZGZuOTI3cE80TmZLSlRJemxEMVNIY09VWDVWZ0Uzck1KNGZ6Z2xpYmZEc0JYU1BtaFF1SjNnTHhPdVZyaGIxbS9NdVdUZUJ1NURYeUJGKzVqeWtXSTcrTk1yd2t3WjhJZm1NanJZbWZ4MG53eDdrTitxWjhCOTdGTmU1a1REb3VVWXp0YmIyVkRmMXQ4ZjE5MWxuR0xub2VpL1M1SzIvU3NXQzFvejJmUFZFSGJDc3VlZ3VNbjk3RGc5eFB1em9MZlozUi9XSXl6dGVRZEtNYWpSbVAyRGR2a3AyZDFOT0VGK1l2cTZLVFdxMXhzc0pYV2lPUDY3bmFvTnpPOXhwclV4aEcyb0pOVFRBK0p6WnlzZ1N1R2kvL0I5ZGlYeFVUQXYzbWJ2cUVsYXBJdXdaQVY4K09LMVNBVjQ4WXM0N2Y5MEpob3JNcW5hcHlQYzRhUjJ0c2d6MTJaeGVrRU50VGUrbUxVOTl4VnY1YjhKbGRMZTI3ZFN0VDdQdDNDZjBwNkFaQWE2NUk1UDhveDNqYjgzc3J3YVorTGZBODMyb091eTR1eDRYR3hFYStuUmszRWRWaG41SHlPTHpyajUxR2Y1QlkyL3lXNTFQUFk5ZXRyNCtqZVBOZkVLbkRFUE44NGpwOXdxM0tNeVcrQ2ZmNlF5TFZvbnpmUVplSjJIMk5yYmpOK1RyWmYzN2JiQ3A2ZnEvY2hqdlhiMEFlUjlPVWw5djRaR2QyaVBYYTVTSk1GWWxjcnUvd3hjQ2QxOWd1MTM1YzM0aU9pL1BiNExKZGMrN1J2QXZWUkUzczcwK3N3OFh1MkNtdTd1dFJhYWo1d0V4YTVGL1J1Zis0aUhkc1I2cFRIRFRoSTBmcno5Wlh1M1d3OXN2bWNjdkt6YWU3bWJpQVBaMHJ0V08zMGJFMWEwemkzclhjR3VYaGJkMFk1c0JoWDkwY3JWYlp0NERjYk16VzkxbHVvY3ZkY2ZtNnUxNGFVeTVyVjJRMmpTelNuMHc1MW5xdXAwc2pwTzhiMWRrd3A3c2NmYUJ0bThtNGw1WHNtdjRaellVYW50MUs4amF2TFNSNTNwbE8rQjhMTGtja0hoMmYySnFtekkza1U2SFZQeG4xTk9ScTRKZURFNVY0OTRTbTZoZDM1Nis3WHl2Q2lVR2ZiczdJeE54RnFDemNyNk5HU3JZY2tPaGpKVUlGd1dRQS9mSWZJZDV5M3YwVSsvTVNjUmpSV25LL1Y1Ym1ZOGs1cU9EWlJOZUxHalBBdkZLbGJEMmdOT09aYXp0UmJPbzIxWHV0VmFhK25iUDF3d2I1UFpXTnRkQzdGZXJ5VXFzRzhLSmRUc3FiL2xqV1hKVGdkeXNmQWl1ZkJMb2l2d1prcFZoOVNvdlk3ejVXcVNmWHFZTnN0MTV1R2Q1Y21ML3FxM1AybDk3NVVmS1pRN3JBWTcwV1pPcm9mWnNzWGlSbmgzbit1eVI3UFlaWENkYlhUOGZadFQ4eGJpblYwSGVOdFdUdlErVWtPazBoNDFMZW1QRnhEUEVnYUxidHRiR01hckZqdFordTRrRy9XRVIyMExocXBhUUdmcjBnTmJNcjlpV1A0MkRhanZOTUpOMkJxMS9aY21FTmFUNGJzZjhvWmlUa3hjQjQzVm1Xc0I2QjNGeTh1a1owQmVWdTVTLzFyNFBvKzZvc1VqUk1WcW1rc0xyK1JQWHdqanRaaXRWOEZ4eXR3cjAvV2RoVzVuMmJpTytIOHlsSFpXbzRyTSttSGhuTTVlM25KTkk2WTRnYlQ3Kzc0c0Ztc0llV053SDE4SUpaSGVxb25tTEV0dWc5b1QxVVoyYS9ERTV6TDZUTnhMUUszeGIyQUdsVmF1NlNNa1UwaXNwckVJZitYekR1VFoyZWh0b0Z5MXFSNXliUkhPTGF6ZG5qWjRLNVIzb25iY1d2dXJIdGlBeWE5WGlaSkhtMkhGekhUYisrTVhibzkyeSt4Ukx3MzRUMXZ0Y3YzeG13TlkxVkNheW5rdVBucE8wSWRNaDZmY09HNjV6RkpiOCt2bmowRDVYdFRKSnpDaWE2SlRXbVN4bXJTY3dkOXJCSjhUZVozNS9PRkJXTkdKWHJ4SVBzVTNhdnlleHk1UnVkd3JXTG1MRU5NRFdvT2MvTGwxdk4zdDVmTTM4cjNKS1ozRS9uNU1HYS8yZGdpR3hoek1HSHVRTUpKZEw3V0FPZU5rM3d5cllFaU5WZTRCdkdTUG5JRjQ3bmw4VU5sdUdsdXdYbDI0MzRvaFhuM003THA4WEorL21JMmRqSGY0NXBZaWVseG9Ta3g3b2pkMk5xSmMzR2dmekhHNmsyR29TSzVFWTF0VVR3UDZRRkY2M1lTdlpybEFKMjAxYTlHZkp3N0R0blRPSWFaNTh6R3VSdFNpNHA3emg3anNEM3JWeGJrd24vYmZUamwyeHc5bDFXTW84emFtRWZHb2J6MWVkNmF4dGJrdVJpNDkzZi9MdlZpVlNhWXJLeWVwL21DN1h4cTFhcFBkMysrKzgrZHIzblczY09kc1RERGoxdk44cVBGMHZ2Z3pQK0gvbnY0SWRZODkrN2RuYWxGMnQzRFhYOWNqWnBlZTYySmFiTUM1S2hva25odjh1SVNDc3o4d1ZMYjJsdWNCRlEyVFE4bmpydXRJV1BVaEpVdTlseURORk1XZU5IVHBEb21tcGtHS1VFOUpCdnlpY1BrSU9EZ1ZxeXptMUNWdXhGU29uMFBCSkpqU200SVFEaDRkbWFPSFdYZGYrMXUrNitQVDRud2NUTE5rT1hCY29lUStBazJDSjdaOEEyUFk0eXY4MTNTNG1Tc2RHN2tYZHRwTXBSc0RBUVJ4aGdnUFpXU2NaZ0IranY1emxydmlMRWlyVDlsazZrMEVXS2czOWJFVUpHN3VjL1JidzEydUlMRDA4b0FBQUF3a3pvL1pJNVV1S0UxMlNqU1pxM3hyUTA5UENRSmt4NGFua09PYjJQU2NxWEJ3VVRRdmpHVXZsczFVelNBSEc0QkdpVDFuVVlET2JnYUpFUnplem5WYStiU2lCdUIrVFdFdGU3eTNGTHY3QVFta2diY0dXZTNBdzNuWGlFQkppRW5XWXp6UnVYcElLWWlOd0x4UlBGcDBjRERTR3owa25FY0FCY0ZlbW9BSlhzQllMTVV2Smx0cWc1Tit0SGVKb1V1QkJpWkZBZ2NFdkp0VXJEakQ2WUdhMU5pdjVVT2Y0TUU5S3ZPbWt0TkRvQXNCdTl6ZTB1YjU2cGoyQi9YQU5CaHZhckt2YVVpcldtUy96aEpPYy9ZRmpTK3hrV2RwbFNIcHBFcVd3OHNMOXZnOTVCaDB4anFOZHprVXZXK2ZPcnlkdFhzTkxiZm5DOHJsWFdyZlMrOE4ySm9VdjZxczB4a0lqblJtYTBBbU5qcEJZb3ZWdlZhYjl0bkJTaDA2ZGVHZ1JvenBGQmZjSldhd0JqZVpJWDJ0aS9odFlDR2dteDkyL2VZV2JlV3lxSDlaT01aQStvWUdLYW9ROTZDM3lmQWNmS01CRlNSUFFjNDhROTdOQmJFNFFTVVN0S01IcCtibEJpejV4S2kxS1haT1p6TW1HQ0ZFaHR4STFMa0dkcHZqeEF2QmtremUvdzhWL2VFdGM2Nnk3UnhCaVpZaHdTbHh3Um1aMEFDSWlKSm1uODUrTXdSYlNCWGdJUnpMTjJqNzBlcXRQbXF5RWNLZ1ZzTU5BRkFjOWUzODZuV0VhcEdaL0NwSDNPK0pvOVMvY01PVjdyRU1Mcm5WcTB4QjhFNnczTWRVeFpXaGo5WXFiaTRDWWdrK2hJcHR1ZkZWMHlBdzlrR1A0dmd2SGxBYUFDNlRaZEdyMkFVeUlNSUFFT2RmVVAzdEdIUzJORnpaWXhMVEU2MWIraWRrc1BNTS9wTkpnaTZ4dURzSEpGVkZaUHZtZHR1WjdoV3BTUzVDVTBackU1alpiQ0huVlNULzBJTXVmcUJvRW1CNUJIc1FiMDZxUW5JT0kvUWVoVTNaRk05S01od3Y1OU4wQTlNVWtpNHEzOTZ0Y0VVaWh2ODBWVHhleXVOUFE2Y0wxcGtybmpjeW9UQVlYdGRNc0hjMUZtdWlzNkpJajlteUFEYk14WGQ0OW9na2YrcWJDZHkrZHk4eXpZUlFQdERIZmV5alFTeXY4MmNzWlNzTld2d1UvbkJEM0VneW5OZmxiT04yakRZL0kzWElOTFpNMkRzQTJRNzZEY1lvTk5qZEU4SVZTbHBYSjhBaS9zNEFPQmFIUUU1RjdaK0srQWF6NjAxYVRneVBOSFQ1R2xKUUord01uajNkZExwdWFybjNtZjJyYXBLZFJ2ZERTUDVqUE5TOEFIKzNUbFFQN0xyRlZrTWlVNllkdjFoRlRsWGZhZDdBekJPMGVZNGU0azhyRlBsSHF1T2tVNklsc2plN0VzSllUTU9aaDNTMTd5OU1tckN5YURGZnBBcC9VMVc5dVpsYllOUnZFMmd4QmlrZzRra3dweWZvZlBjcXlKdDRQTVRnQWxJU3FrU3N6WTdzK1daZFR0eHRqTGtQY1diL21pSkh6VWhoYzVRSEV3YWx0ZkVXRDBpaDAyZVcyREFGaWIvdWxZT0Z5SVJLeTRUQXFNMlpGUzU5NHp0NVVsSllEa2hIWE94MzVRajFNTzJmNVpNMGpHbCtrd25BV1Q0M1d0NEpoaUk3T1ZIMmd5T0ZGTGVScmJvRWpjckM3WjhSci9CNzVpOEN5R1RRbXVENVVGekRjVkZHVG4rRjVVSHVLSENwQ09HT2czdWQ0bzNiUjlMaksyeTRzaVVObUdTNUVzQVptS29OOU9HL0FUOC8vT0RaSHpkTlFHWUZSWit6NHdOK2syVkJRQXNIcFdGNmZqWE5yV2k5N2FMWk9aSTJnU0tQT3hOYnBHWUxsajhja3RTYW9OdngyYUw4NHJieEdnUGhlL3FFYkMrSWpmV0pGNUdBL2pRZ0F1ZTAyUlc2bXQ0bWxnelYyUkNRUVVZZ05zL2svUStkUVpOZmxNaWdDME1KdkdheXI0dExreGtiSTFOWWkza0RIU25vdGdiSk9SWk1zU0pZazBHMGx6d2RZL3JWQmduMWN2akJtT3dFK3ByWG50R3lmMFd2cDFOaEJUVVZ3V1RFamRzck5KZ0RmNytFbGtnVFZyM1dkOHMxbXMyc2kzbmhzY3hLanROa2djR3o4Mk11QkVxVXM4RjNiaFhaS0t1anhkSk4ySlNYQTE3YU1TTmxTa0xtTXlKZ0lIMGpyZzErUnY0Zit5R01XcUNhOHlHUGFGZHVvamtLNTNIcU9xMkpuNHVNYm5TdlUwZGZnTk5VRWdzUEduaUFVRHhjNFZlUURxbFMyMWlrOVZ4ckk3L3NpVGsxN2lnaEJBU1RUcTlsWFhVaHZ6WnhGQnd2KzZ0a3JZSmVTZEM3TW05YXJVQjg4MzVzdEo0Ym10K0RRRHNDQ0Rjem5DbHNORjJLRTAvOVdNT3pzMDN2N0V5L05FNUlIY0MxTUJKUmdGaWpZb0VEWGppTHQ4aXllRDd2NTRPT3Z1OEc4bVVORUgxVklEWWxCYS9PS3EwV1dGQ3JTU1d2V05Yb0djM1NPeVBDM1hJTzBEQk9pWEFmVG9pT3c0UVhaMjNOVyt4N29kbGVRUGJxdElvdjM2ZFlWV3Y5V3lWbmV6K25WSDhUSXc3czY1UTZOc1IwYk0vdjR6bXYyV1RnZDdjZDZMNXd2R25IelhYV2tTN09jQnUzQmdodmFuS3dseVZvZEFweFBvT0N0UVluWWVtUGMrcWhPeCs3dFdJdVVobjY0SEpjNkQ3SWZiT3F5c0RONWx5ZEpaYkdQSDlrMXJyclV5NVFXUm5sWklxZ2k5TTNqODJwVTN1UGZyamhvMzIweVE1dFdlUCs1NlE3N3RRUkpCcllLVEs5dHA0blNOWmVBOWd0YWFOODNlMWhxMndrNkRidEQ4cGt2Z0NRQ212amRiMVJlZEZHNU5iemFiZm42dlRBWTduMklvL2RIVi9ORWZ6azFuUStUWjZSeGxBSzBEcUZPU2U3WEh4TitlUjBiT3lqZC9ZaWllR09DbWJFbXQ5Y3hwSWZsVTFhV2pybld3UjI1R2NhSHFIR0YxaWJNT2ZmY3FEYm5KTkNZQWtDamUvUnU4bXhsWXRKSEc2eDVuT3Q5R2QydmE5bkozSHZXQ3k0TTlXL0xqc2RoZ08vVWFGd2pobXA0SG1BWUJVQmpoQVk4VmRQbkpWK1hGcStPSVNrN2l0cDRvdlVwSkNLS2pCZWF2NnF5WnRrTDNHUVA2bTJiQzdQS3d4SlRaR3RzR3JtU2VtaStpNUpQR0pzU2FaYzdNekhDalNjTEZyZzE1eUxnelA5YldPc0pYWmphMUFRMUVqNkg2OW53Nnk4aEdkODlmNWRDamw5aERiTXlBSG82MHFBNkZ1MVhxZVQ1R01NM24zVlpFMnVUWE5OY1hkS3o1cmJFMkppUlM1aDg0TkJob2w4K3hpUUxIa2JpRi9IRGZHbzFuN2E3ZURQbWVRalV3SzB0eGx0eE45N2pZRk9yZGxsb3kxeUI2UEpOVkRzaXEveDdDWHZDSzVJUUNwbWh6SVZVdWUwNkxLbllZWlNGNXZWbXFNOCtYazgwd0JiSDdlSi9hN0FlZCtwdHB3ZG5KN0l0NGJIWkpERnpsOFAxd09ON3FXSTlMd3V1b0lYanNBbTlPdjRucy8ydC9Yd1hNajV6L1F1NFBrcXNGQ3pEUXdPK2d1SmdWb2wrNHJ2Y2ZvL3UzYzBjbjBSYTVDY1ErNmt6MHFVK0o2OWd6ajc4aURLWDJ2Yy9zNXdlQnlURTRIelc5VHdsT1ZqTkYzR21NVFBSZHk5UlEwbitqbW8zTkZzaERadEVBd2svT2xxbE1GeVhpZllDZ21lRXlCRjMzRGE4L3lKQ0NRbDRvSmp1T0ZuTGtYZzdkdGd4VS80MzlPdU81TWNGV2tILytPZTNsd1hRNDNTUWJiWDBiK2hMZzBVOXNIeVZoYjdjeW1wTW5lazg1MmYvaitqcVg2MXVUYm9kNFo4bnF0TjlEWncvSVo2MXI4RzdtR204bGI1Si9meDcyZTdnK3JpclFKUVZhYzJ1dnRYMnl2TTBVZnlWcUJUWUp6WXhxU2Zaam9CL2tnOGJtN0xXTHkwWlhPYndEUVQ0cWxYUTFzdWk0bVcrQXBtWGdkMlF3ZWxlRkg5MUxzdVNycmd1K2l5a09RK1lmMjhHWEhmekJxWXZUVVFiYlRoTmhTbU1CSFprbEROSG40WXZJYzJ0ZlB0QkhOZC9uZW9XZjBwUU43N25aOVJoODhpNUU4bmdWN1BnelN5ODE3cHR1Y1gvUzg3blBWVWRqMkt4VDJISGtPc2U4MlJYVjlRbDVidTlDKzR6RUd3dVJ0MkhkRjJ1QUdZQW41R24wZlNtd0R1dkFBbHVVQWtUMHVUb1dHNEhCK2FVeUNaMnhOSWcyQXBWR3VRVHhlbjhteTJ3TEMrUlIzRmpkZThYMFpUUlV2MndUci9xZ2RUd2pVdnFtU09ETVlZYVZYbVowNFJ5TDd0NlpVQlRMako3NjNNcVg2N0duOE9OZWsraXVTYXdaTDlyaEdpcVpkYmdYWUYxOWNHZ3hYUlhkWWI0ZmJBYytZVCtQWjlMdnp1QzRrRndDenhGMG9FeDRkSlMxRWN5MSs2S29TYnI2ZUZuYzNRazFpQXJRZU83TEIwV3NpOGwyNWwzSDMzRDVPTWlCYkh4b0k4MjBrditkNnphUnhVaGVJUzV6NzZYT04zUDI4N1liM0xiWHRUdDUvbURzNjAxVjNPL0xFK1M0aGZVNk9wM3Z5YjUzdGJlV2FhV3N5SnNQOVRuUTZMZHFXYStETHVZWS9mRUUyK2srOWQra2V3YnpKT20xTVNXUU9ZSDBPMjFYSmZSSmNuVy9YU2FQbkpTNk1HYnJkWmpXaTc5Nlg2YnNQc2paenRoRTMydHRJbFppVjRjK21PdTlHbW54cW40WXJYUklkblJYcUF2RmhEdTBSa3BQRUY0SWk1b1AzaWhWaVRWS3JNanRjR1g3UFZXb1lYeWZYQkxTV29iUWRySFd4R2p5TkgvK3IrN1cxL2tFNk55SHN3dklRWSsxMjdoRzhFL0pycUIrcUlyM2xDMFhrNHduOGFuZHF5a04wTmhhcUpLNlI3TU1rRHJSWm1oajFuVWJMOEZ6UGJDVnJodTYrQ3hpekRtbmkzc3dTOEFxVTdCMzlQakNjUnFSSWRWdGx4VGlMcTl5Vm9aT003MnhVa2V4Zm41R2Z1WGRCUGkveXlkejgzM3N2U0haQzBaYklBZFpUOTRaSUQ3K29oRUNKN3IzRjVzYmpYcHdlMFNVYld2Z1dHVW51czhkSjJ4YVRucFhINVdFYlhmeFJkaHVzLzg2WnljY1E0ZXprOXgvc3FFN1BWVmh1cWJCdW1NaFhmM0R1VEVHOGpCQWdKN0VrYUlyQ2N6NkpsNUVtOG5pZDB6TXh5Y3JuUTFpOFhkOVlRTEpLbmJqYlo1N0w1NU9vYjh3enR0VzBNMmZEWFJwSVYzcERGOGtCYU9CZGF6T3FMQ0laNEJvZFlXNnhZTk55WFkvNENUN2R5OG42MTdHVEhwbkJyazNUU2ZVT1lCbTlTVDd1dEdPdkhpSkhTL1k3S1NvYmhuck5DSEZPUWNERW5JU01SR2UvVEZWUHJCR1NFeVRYVC9sSG8vRUU3TGJ0UmJaMHJiRXlmR1RqY0VrejFjVHU2VVRJajZpYThvQjdjYnBNMzdsM1hzUndRMnlodmJnMnNvMzZyNCtIYmVoVHoya2ZHaFA4bGs5SUp4U01oOVlvRWM5TDd2dW5HeHVqZWVwU08wYm5TSmM0UWdiVFhuYS9UakQycHRVZWpjZHBvMWtqeG40T3pZVUI4YTNjZzhiMCtONTFpOTlqR0R1SloyVUl6aWtKWEZxWURBM3ZPejN3OThZVDRkVGRIYXVTR1dDOEtINW5pT2NjaW0veHFUM3hoR05ka09kU3BBMnlxM3hvVGtYemllbVppRlY1eU9pZEVkZjFTT3lzaVdRejF1UElqeG9XMjY5QTk5VFZwWHRGYk5icDdqd3gxckt3SDdNZnU0Q0NkOGg5VGcxV2RKTVlPVzcray9kM3FLMGx1Um5pdmhNK2k5ZCsxV3JpR3NmWDNCTnl0ZUZZNDhkNXJ0a1ZxU05Dc2hYZko4Z1hCUW9ydmloa1hKbTFYVVhhVkxXTyt4bmJZTnl5Szk4N3p4N1hWS1Rod3BRYnFpb0xYK2c4bm10SWhncU1PdTV4VCtOSDd2djQ4U281ZklQWTlGcXZEYXRxcmVjYU1YZDE3SXZXRTBDc2gwZDNKNEljZ1hGZVhqTTYrQmNUVWx6bnZxcmpCcFdGVTRQbnRpWnZ4cW84V0IyYUI5YjdxVDVXMkRaanNKTmx0MjAybmltQkpUL0UrcW5aY0xMTkkxVm9TclFKa3dKd3ZsMVZwQjZ5cDVFTlQ4blpUdWdEZUUvR2FISEkxcG5sYzZpSlRSY3A4cFRvN1d3T1owMEtrR2ZUSjdRVzBtVCtOSDZNU0J3YzVKd21EVjJaSmM5b2N6TlRFbC9BMXBPSFZVVmkxdWhjSWwybmRnWllGamlQLys1K0hiQ0RyNDgveVBmQ1dFbDgzakZwZkxIOU9wL2Z3TGcwK0E0bHovN1M1VzFHbDlwUU55VjB4SmpXWktFekNEbm0wYm16Um11cmhnU3JNWFNOMnRBenBmV1UzbXRDOEJoU3NoZ2xUL28rTTZXTlM0bjZqUGgrT3ZIRkpld1owVTFvejhqNVo0eE9zZk43S205aXlzSktsS0hCb0hzb1YzREFQOHplenhBWC9pTWZFL0ptZ2U1QjBmVldIZU1jbXNGek1mSVBaTGJObUR6M1lwSm5aWFRReXBRRklDci9MdDg3RTJ4dno3QmMyNUJja3ZCbGpPdlVZbE51SUxzWGJCZXRuZmdQUCtZOE5udEFjR3RDY1RENi9pRFJYZlM5Z0JpblNXTHROZkZWWVVWWDNZL3JKTzhNWjNGNjVsemgvVTl5dTZZc3dMTlVRblpDZEI2ajhtNFZ4M3VNSExFUnhlV2FhYTFpU3BMU0Fac2hSOVN3cSt2bytYajJSRmZ0RE1lcXJBYXFiRndnaTRENEVuUlpxdnNTVzVJeGdOUkVmTkh4YzE0dzZZdFlJL3BzYzBpZmFZOXZiNTkwdmZZeXFXTWpoQTVuNC96eUFKMDNwRU9UdUQxOW4yKzd2L1BwSGhTSzh4MndjOUFkRkFnaENlaXFHU2FDMm16NytUTkNjanJpR3VmSUp0T2pNaFR3TllSVWkrTFlnVURxL3VrSWZzVFVRbHVmYXd2encyczQ5MU1JaVFXbVVRLzMzaGwzMFRWQzZ2Z1RuWTRSZDNIcXdCY0R0Wmw4SGlXaFNRZENHWTdKdDMwajduN3F0a01IWHNldGt0K1JVdVcwVE4zNTVqeHV2NDN4NzFSSkNFeSs3ZWo4eEtId216NGNtMTZzU2lveWdlZmQxL20wK3pwWXAzTUJsWW0rLzduckFROFJHdFBSUGE3V2YxYm5YV2VOdnJPQzN5SHhFZmM0TW1iU0t3bE1sZGY1MUtLbW9RZm1LQnBUVCt2MFF3ZGZEWGh2NlBPYWxIdWlaM2g0YStBNWJpTkdJZ05kVzFNZU9IMjBKaDEzZmZTM1BuSnplblg0clovLzdjczREUTlaT1locER4OEIvRjZaSzl6TlErSjhnSW5CbWhpeTZCcit6T25uVExHZCthQjFpSHNBcHpvMEgzZ1h5WjNCWjQ3d0dVeWxoTmVnbXBzdjJsUDZUTmlmN0h1UzlaSnJ0QlRaUHBBdVJtb3IrMjR6ZUw3aGlkNVlHcEY5enBnTGZqWC83bDdDYzlYUStmWE9tVXJlUHpLUitZNzJCc08wZHNab2h6cmhvOGJ2ZlA5dmNzN1RkL1JFei9ERXJZYnV4TmRVTEZBeEpxTi9kdWdkUU5jY1hXRzRId1FTbGlrcDhmRGFEckxybU4xRFpOSTNzM3VjdTY4TnBTWUVKdkJsWXdoUmNrL2VlcTg5TTlZa1lhVFhCbVN2cDJpK2F6U0doZWIyOVRIc05uczFOTmF3aWU0TGZNN2t4OEFsSGlOa3lucXVUK2FYbE96Qm1uVkNCMHJPc2Z3aHZiMjZhT3hJazBDZXJGL0dhSHd3eGRHY1hMeldrZm1TWDFQYjhFelg3TUI4ZFNzR0dkTWpjcTJCN3pTNGgyVGR4WWk0Nnlrc3hvVmUzdENQOFdrTWN3aFZ5WFIxVCtEMVdpOVNaSHhHOFZna1ZPZVBrblA0SW1iUGEyK0Z6WWo2bHJ4M3JFb0NvN0RpOTUyL0kxZnZsY3BYblc5dnpWWjlaYmJxRERyanNseEY4M2pWMmMzS21ERXJsWndiVW1yZzBET1pyTVdocytkY2R2YUlpNTZWTDA3dXpJekovcVd5Y0oyRExJSXNwTHFsTzdOWXBDcmJwQytYeU9YdmQ4ODNQSGMyNFRtNkx2ZkoyUUo1ZzgrZWlkYnA2d2l0Q2VpT29ad2JBME5mVzZRa2pwd3ZOUzJUSkdkWlhHcGtMdzNXWGhuK0NPNkdMcmxMV0s4T3JEbE9ZWHJ1VEpYeG1aTHp6Nm9xY3M4SHpyN1grVlNxaFRrNU5zTG5COHd6ZkJlSGpEN095Y1R0MytxTXhSZWRNVkgzYUxobDlsUFAyYmUvOFRsTG9EdHkzZWhTcUY1bk05TDU5cEs2bmkrdEZMNGxOM3ZjMytsc0Rwc1huYzJkWGdMdWt2RFliblAyZ3BjOWE4UnV6VDZqMDF2cGtsalZlSkZCdXJ2YjdERWEyYnRlSjhycDc1Y3h0V1hKSGFqMUFyWGRXRkU5YVlFOTBvci9oam9ZSUJOeUxkZjdJY0JwSFFnWnJ3eG51djVibmNuTDdFR2MwbTQyWHZVYW12dVFsQ2s5emdldnd2eHAvRk50dzgzUStWdkowTDJRR29FdXZDZ3NGeHRKai9jRXhxWVBKTUY4SWo2TnpvdStLdFZuZ3NmRnV0U3U0bldGNXdRWVBsbUh2MEhwczh5WTJYdXYxeHBrWC9HYUdKNDRNNldoKzd6emQ0VnRod3JlQXgzNVgwWk4rS2JYaEcrbXRBbTdMc09oZVNnc0YrcTFIcWJRZ0hjanZvOVBRbkhVajJrMk1yMkVlMWlYZmxWeWE1aWVuV0VWM2J2c25FbmZXVmpQU2RLSGFSUG9FdlJZeU1DdmZvbXpHZythZisrem1rQzZXQ3l6VFNrTEYyclA1UEVzSUhFT0YvaHhXNFQ3Rjl0UU1HOE5RMkNYOERmd3BVVk96cTB0dHlheW1yeC96MVU3NHFzNjJmbTdON1IxZm9qZkorNUJtUDdaNDZyUHZoanF6WjZKZGN0d3BmTmNqT2tOUU5hUjlFQ1BwTUVhaVc3TXhFMGNva3RydWJPWTJvbkFYMnl3WXF4SllsNXYrMEpnOGh0OHZtWTBIdFp3ckhFRGx5YU1meFUvZTVMbytNRnpOem1mM3pwdmNEN0JoaUQwa2NUbVJ2cUlsTjJRdlV6MW5ZNWxXNGpzYXp5SFRmZ002UW0zaXVmZVhiL0liM1htY1hxWHhKV1MwcUVpdnBWVkkrVW5Nc04xZmNZc2NMN3VqNTB2UmVxRk8yZmxrQTg5aGRBNkRrbmJaa2NnRkhuM1A5WG5JZWVwVHV5UmFkYzNRSThQbk1TV3ZQOVZiTWxzRE0vYUxjMUhjbWRHN3R1c3RSTVBmY3pabkFkTEc5aE1UUEtaK1MrNTJaMWw0NUJ5c3h2U01wY1hkNTJVTEwzZ250MUpxaXd0RTRHMFdWbyt3S3lkRjVKSzJZazFUay9Zczd2Zjg3S2YwN2o2L3J2dTI4RFp0VXRUTVEwemYvWnlxUytzeDlNVUtFMjdKT243NTFsN0tJeHhla1hseFNydWJkRXRZRlBNanRnVVFvRDJRSlY3QVpJUkoyeUxCRExXN1F5ckdGS2Fwb3lmT28vMTRmam54aEl5dHNWbUVML052Y0s2bXdsMEI2MXBBMnc5SGFoNGV3SDBnVUJ5bEdHNC9EcTJZNVVWcTdsWWRYTjNuOUlZZUZiKzduNE82V2tINWpMWDVHRlZaODFZa1pnWFF4WnRrRzM4WkQ1bzN0ZVJYTW1rc0VOSVJkWUUxMmpPcG5sb0c5ckx4a3U2bC9VWGc0VzluaGtNNTVqU2NLSEtndDVyY3kvUVAwRGtBdDBYWEFQWnM1Q09uaDI0QzRkc205NW5DejlySitYWFNPRTI3U0syY1d0OW5jMUJZVi9vVG9ucm54elh4MmZ6YmMvc3l1Z01ycmVIYzF6ZXU5UmRlL0dHM2M4UDJ4RGx6K09yWGhPWFpnYkdKemQ3cEhSTE1MbytjK0tjN3QrbGc3NmlIMzJHZWUzQ0ZESmw2bktSdU94ejZ5cDUrMHlvRVlBMnE5TUlOVW1jRVVqMFZtUGR0Y0dMczU4YkQzdE1iSmpCYSt0TmJHVzkxcmk1dk4yeldmSXlkV3RLMVRtY0grTFBVWW9LZytHU2ZVajh1Vmg0a1d2UTMrU0YwRW9qMytsMExNSkwrbDd0NUhoMzU5WTlPemRTc3Z5U1VoUVBYd3kyemFxU2tNUkdUdDJIWXphUUtkVnBiODdaYmk1NEo3YjQ5WEJzTVZ0K1NQdlBEMStNVG8vUnZTdlh6d2RhRFlEdDV2Uk9KKys3Q00yRC9qb3UrU0Q1UjFwR0k5ZDZydUdMeTZ2bU5ZUCtta0QzME9YYnZvSmtyVjlXWm5SdlpxUDlRbm90SG96L2QrazFRdUcrMHZtTmF6aXBmc3Y5M2VWaTNQZU9nVkxCcE1SQ1RHQ0N1WEljeUNHUjBwT1hoSGFlb1RSclc3blo0MDZlMjZJMldxNnNxYmRucTUyNmN5UG43SjNicXJKUVJUNmN6RzVXT2h0dHI1TUZhYzgyR25janBmRmhjYjkxY05KdnpjcXpndnRIU3FMU011dmM3MTZSbjN1aVZBejVyR0k0a3hrTzFrMW1vUjlvYkhydGtNUU9DL214dEh4OHg0WTVKY3RiWjJWNWpWQWpNRnpOOE54cXBwVDhJajFEYVpxNkhUUEcvZC92bmF5ZlhDQSt0RG1XL3lhd2J0ZnczRjFaV0NDdkEvRklYRUw1eTloWXM4VEcrdGI4OWVKRVJYS09WNWZiWGlRam9zKzRqUUdPT1o2THZRZzQxL1NWbmdlZ0FjRFUrOXUwdk1aMnV6eWgwZDBwYzlLbDlsS1JUTmZ3QjA2Ujgzc3NSMTd3L0I3TmxmZWhEQWRUaXYzY016ejlLV2NZY25BMWNXdnlYRVRHMkpwOCt4WE9BaGxEVDNNZVM1QkwwdHJCWjE4TmRIN3ozVURmbHdVeTl3WjNkZnkwK0IyQmZjdEF4dEdldnBpZXU5SXBiRDgrZmVZTlh3eHhuUDJrekc4V3dBWmdXNE9oZW0xd0luL1ZTM3ArSm1XOFdSczR0ODk1bURmRys2YWxTN1RNQVBrL090OE9kS2N4RmllYjlpN2NtK3EzMDNiMTVEcTdXaFpkVTVyODVKeUI4cmZTQlUrNFBCaG9KVlNSbTZub0hIUWl3R0ovRjljT3lTY1pYYjk2NnJ6VkZNbkZ1UE5pK2FUTjBMbEszbjRsdENhZUtndXZHaTl1ZnhuN1lHdTh4Wm00alk5VkpxOUlLSW1lNE44enNRNU1tZk9pZW1KVllXMDNVMzU5eWxZK0VZdnV1VVpORE0xTzRWemtaaGpmNU95OEt0SncvcFB6M1BkcG5udFFTM0VZMDV2RjdoUWYrUWMzOTgrTFl6REplU0cwVmk5a1BxZk94RmFUQS9jeWZYbUlia3RZbVd3OTFGbklTNUxuWCtjdnFUeFgwNzNOU3NGMFNtdm9jVTlpNCtWalRkT3JkT0pJN3IxcXZNdnVmdWVuNnNXM2tZRnZrMHN2anRIRVZGcHREc3NOa1V2S3JVL2FnQjd5QlRDVkVwWTN2VXRpTjN2NHB0MTdwY3BxY0JNL0RVb0ZoN2pVdFdRTTROdjRLcms4Um5PQkZvRXNGMnZzcjFUck0ySlMyWXp4eDdnMnlzN2JCcGhHNmF2TzFqMU5vbmdod1ZXOU5xTjNCSHBmb0UwZzJkczVVTUwvaE56S0RqVWF0RXhSNWQ1V1pudU1VVHVwc3gxVEh0YXY4R2Rpdk0rOUY4M2pISVBoRXR2eGxNeUY3OGFOakoxNVNUNGsvM3g2enVRYU9qdFFNbi82THZ2WjcxMlU5emhKTjNmcS9RbmRXdGs3R1ErYXQ3bVRaUDF4aklXc0c2Wm83VlYvb1J4SGRmalh5WEVVc2FHeU1mdmRlM09OM1kwcEJhKzFzZmJseDR0UkU1QmUybDZiVzB6dkdXQ3VZcE8vTEFkSzRqaUV6bklYNDNDU3J2T1NkY1YwbWxtNlRhQmdpUER6d2NjcGFSKytYb2RmR0ltTjNqY25SejNsV0NrTnphK0NFMk15bUp2NzIrblhubXZJdDhBdVJFVjBLcWFmU0dpcmQ4L2FTZXF5QzMxbjhxeGFZZDg1SGx3WGQybE1Xck5QWFg2RDd2TlNxYzErQ2J6aHR6Yy9SNzlRZnR1ekE2TW1yTlJhejlaRmJtTks3YVhKdTZFNm5xNzdyek9tMzh4U2JXN2Nmck1SNnpXeGl1bVlUcC9IbEhacCtLTDQ0cXZHaXRVVDhydHdEdFNxUlhnTzhwVllydGZCYldUaERyWGRUNjVuWkRPMUR0dTNpQUhkQnI5VlJnYVNtRjd6eEpuYjJZTnJjNHMwWHZtQ2JFYXhDSDYxVzcyeVptWTBmcDVEQzMyZGQxOFZPV2xsVHQvTk5aeUU1dTlYMGJQc0xURkErYm9ad1ZWWU40SldaRCtndGp1aDk2cVJkZ0FFYzNJUzUwQm9IcEdjMEQyajZEbGhibkZPYUN0NGc3U2YvNFY4cHJjNUV6OHd4cHhTdmVFVy8zSnRXRFU4MGRaUHg1bFhCaTh1TC9HQmFHNVlsZHBibmIxUEtheDM2RThKWHVFbDJYT0dBMzlEYlY5bDkrRXhzRjlCNWxEblhwSTZ3UngrL3duaUJINzE2ZTdQUC81OGQyZk0vUmRuZXZmd256c3RjTkEvckUyMDBCNFgwL0R1NGIvdjNyOWZXT0hjWFZtL1dSdk5DMXpyTjRiOS9LSDZvZnFCZVdEcjlTK2Y3MkFNTGRMY09ReXlERXd0c3JwK1pDMVdtbnYzY01lR2QzKysyeDFVYzkzNStyMDdud2U2WnN6ZUw2eXBFMGFMT0RONDdaNnRNWGQvdkx0elBHMXEzVDNjN1h6ME1aclAzZkRqVnJNZVRHdGx1ZS8xVC9lTSthbW1hUmIzOHYrSHRzYldQejFrLzNhdmFld25ydmI1RS92Q2Njd25uYTJickZuN1hOTSs2UzhjYTJpR1lWUy8xTzVON3FXbTN6UGNaNU9ydnR5OXUzUENjR2t0N2g3dTdDZ0tIajUrekV5RCsxeXIzNzI3bXdmV1Fvdm1DL1QyQ3l0d0hVTUw3eDZZUDkvZGhkWmk1UmhXaUQ1Smx1anVYNVh2YzhlUHdrcGtXeFY5NmJqUmU4ZXZrTThyV2dSL0R5UE5OK0h2dHJhSXdnOFZ3UXBjemJBcU84dFFXVHVSWGRFcTlqeU1LcHB2Vm9MNUl2cnd1MjlvZ2FZN3JoTTVWdmp3dTErcHZLODQ1a1BGc0JiUmUwL3p0YW0xUUgrdDRQRWZLdjlaV01IOG9mTDczZHh3OG04Smk0MW44ZnZkdTRxdmVWWituSGVWbGJVSW5ibi9VS2wrWUQ1VS84UURMeXpOZEh3ckRCOHEvMWxidWoyZno4S0h5bi8vOFdkbU51NThhZnBhNUt5czk4SDBxdm5rUmpvNEkvekl3RjFPSGYrOXJpMDh6WDhQUDd2bXVRZUdPL0Z3dzNXTW1UMWZodFo3ZW1pdWUrbTk0VTQ4ZkdHWlRuaVQ1K1pIT3ZGSTE0a3MxL1Z1OHREZHNVNDgxdHBFMXNMWDNQZWhaU3lzS0x6bXNidGpuWGpzU2x1NjBYc3NUbS95eWdjSFBEQ0I5WHd4YytlYW1iM29udVc0VG1ocEM4TytaZ3FaWVU3dXM3NndERnVMcnR0Z01zaUJCOTI5dTdOOFRYY3Q4KzRoV2l5dGR6dUNOcks4d05VaUxHbFBmbk81Y0EvSjh2djdUMndkNlNsUDg1MFhLNHp1SHU3ZXYzLy91Lyt2eW5pK1hCaldRMldyV1IrVDUzeWtvaDA2bFA3dWE0RWowa212bU4vOW1lT2JENVdoNWxsaG9Cblc3NzVuUlpxcFJScHNFWDdocldhOXA4T2d2MnErUDQrMHlKbjdlQ01yRmR0eXZRK2gvUkdwWURTSjk4SGNkWXo0b1RLenJPQjMvK1FFdGNBNU9iY3hmdktqWWN5WGZuUjBnbHJnMEQvQW04QmYvV2l4OU00OG41N1hXMHdpZTVuS3o2VFFWaFdjU1hhLzhqUEpmSFJ5TnNtLzNXSTZ5V0NYcmN6dVhQNVZlYmF0aWpIM284WGNkYTFGNWNWeDNiRGkrSlhJZHNMS0dFUWdXQm5JUkNGS3ZZSUYxSElCUi9mRDhUZENQejcvSnUvSnNHKzQxMDJZOEVBTHptN3plMktWbmR6dTVQZmt5L0JzSlBkK2hLRzNhK2tkTWZVT0N1YmZ6NGptMzR2YWUrY012cU1XMzlYVE9tUDJuYmI3cm4xNkllUHZ0UFYzL1FJVU1BR1Ayb0RYUHYyY0lYakNFcnoyMGVmTndSUDI0TFVQUDI4VW5yTUtyNTFCUWRNd1p4c2VOZzZ2bmNsSkMvR1FpWGo5emgrMUUzLzNmNys3MGl6Nmp2NFVScFlmaVhOMzZWbE5WM084VTlaUkVyczRxckF1c096Q3dETGdtNXBoV0dFNG1Kc1dFcVdDcFpuU3dvbXNiNzVoL1lFK3A3K240eTZzZnkrdE1LTC9XYW1FMFh5aFRhMkhDc003WjVZRy9lTmx2dkJ1dEQ2ZVpUcmFyNzRvMWJPcmdyYjRoRld4MERYamc3YU03UG5DMldJTGFQWWwvT0RNUDJic0RYY1pSdFpDbUx2V3laT1UxZVMvKzR1bG00UnV0TURoRi9ObGdONDNtUXhkekEvTy9BLzZvdlRGSy8rZEhZeDh2TElXT3ZySWRjTG9YU1hRSXNQK28vS3Z5dHgzWXpTSFN2S1R1R0tnYmEzNGxtV0crSXRYV0xXM1dxS01zWHRzYmRKcG5GNmM1SHZ2S3ZSZkhSOVpZc2FSeFZyRFl1MC84UGU3Mys4T2pKOGMrZDNScGxaMFlCUnJaZmxSU0ZibHdIRDQ4NTJoaklXbFJSYmR4LzFCTmROelFyUURSRUJsVi83QU0xYWE2NWhhNVBoVFlydmx6UHB3NXhmZzJUNVUvanUzTDhkWExwMWxTWCtraWZ3UWc1alFnYlVncjRUK1c0dEFEL3Y0djZjTHpZOCt2UEhCZTU4KzhIZGZtMDRYMWhTR0ZaYXVoVDJBZExTeGhTWStYMUNwODc3aW9TWG9hN3JscHBLb1VqbDRaRC9Td2EzMzBmeDk2cEFocnlKYUxLMnphbTUvSlJzT3VHMU9XRm5NWFF2NWROYktXc1RKODFNeC9lYXJtRnkxSDNxUnAxYjBycEs3Tk84cXB1VmFrZlhIOWM5UEh2b3hqTFJvdWZ2c28zYzBDTUpEc2p2WjhJVzFjc0xNL1R2NE1zbGIvRUJGaG82VDQwOEw2N1AzcWVwSDUwK3dYckFxSjR0eDR2bm9hd2RPMldubEdTNzFWeVEzeU5FNkhGUkJDN29YNmJwQjFPRmZsUzQ2RHE3citOT0s1bGVvZlU0MkxLdzBoYS9odSt6cmhPRFJKeEtiaGxiQ0Q1VkhQOFlYRmdRZXBNMUNmSTJkc0dMOWUrbXNOTmZ5bzBvMFI4OGw4dWM5R3NuLzhLWWJuTVkvYnJ1ZnVWZTRhQ096TWJxM2lOTGRlQ0d6WnMzTmIwWm04QXRXTWhkZXZFV0E4VWNzWTA1SnYrR0s1cDd6TXhiM0JnTDlyRXR5UE41TmhmbDFYa293RDZQcHdncTFoV0U3cTRNbUpQenBYNVhIU3VCcWZtVmhCZk5GRkZhMHlzS0tOTWUzekFxYU92TG9pSXkwNTY2SlB2ZXRkWVhNNHYrRU1Qa1BlSnIveWM2VFR1RGY3Z2ZERDZab2x1L3l1aGdmaFBDUGR6a2ovczhEWTZYQnVBL0czTnNiaDM1WVlrUUlzSDNBLzM4ZWhOSENzbHhORHo4NC9zN284SlYzT0NCSEVsN1liRC80akNzMmlrNytYU2IwbUJnL1pBS1ovODVFaHpKL1JZYnRXb3ZSSUxZV0xaMkQxZzEySDQ0WmJHZHZ4cldpNSt6Vk9KOTd1WlZ4ZTlLaUpWZmtncURYTFZhaDlMdWZmbVA2cVdhYVIyemVuRk5KRHdmR0hKMHc1MHM4TlVBbXQ3VSs2Y3p1R2Q0Rnd3SWtYSHpRa1Q4d2lqR2ZMMHpIUCtPNHU1WVdXbTg1NWlHZlh3dWNRN3VETitMdEhrc3Q2VDhxLzZwRTg0cGhXOFlNUy8zSXRsSTdHem01Uzk4SGMrRm0wUmY4eU5DZXI1Rk5EMmZsLzRRVi9DR1k3d3ZMbUMvTWlyYU01cDRXT1FaWmpmRFFRVHE2UDBkT0RnN0dlRnBBNTdHd05MUGlhb3VwVlZscDd0SUtLL09YaXFVdFhNZGFWQkt2c2NqckgzbGlNRGZEais1OENzK0RzTUhTdFpMY3IyOXQwSm92TEt1aUxhekt5M3dCRVVSWWxZbzduMTc3NUdOMlFDSDMyYlFDZHg1N2FHT1FSc0x3ai8xN2QyUlFQZkhWODZPK3p2VWpJNXlUdlVqRldvdjNsbThHa0E5K0MxbE16Lzc3NUhrN290bTBYclNsR3gyWHpLWVRHdk9WdFloUDNBVDZCcTVqSEwybnM2VnVMWHdyT3F5dTFrWGlnQ2V3SXpkYnFCT1pDVGNibzlPQzRFUDZTdWhCeHR3TDVyN2xSdy9ZTS85WEpZUllYMFdQOFUyQjM2TkxxZ1dCRzhOOUVjQ0ZuMWM4WkthbTBXRzBCT2JjQ0Q5bVFwc2ZQTE5pYlFKWGMveXdZbW1HbllsN2Z2aEJpdlZZdktyTVE4cEZ3a3FOL09MNG11dHNrUTJkSC8yby9ybXhBWEJMUStNdDF1a21TUXppR1dqWWZRM2ZWWkpzZDZxTjNxSERTUktDSzBnSVF1WUl2b3o5aXNKRzNMbVE3SGxoZjdOSGxWQUJsei9FdDZMMWZERnovT2x4Z1V1K0EzbFF4N3FoUVZ4TzlkNDAvM1Y4c0N2U1lNV25WbTZRWDlnRVQyemhVM2I0bTBibmltWnJTN3FJaFp5bms0bElpaUVza3BEODMzWnNqbVZyUzV5Ykd3VWVpNlNRenNjZkx3M3dIczRpcGMrN05JUDBRd0pUUlphdXdBVzg3ZHBkbDJzb3RIaHZ1MlEvYUtIZWJubHU2R2llVzY1OWYvTjkxb1U2NkhqZWJoVVBlYnNYTEdxK1NPZW1OUTYzWHVjZmNUYlRaMTIxbG05dWN4UlBCV2FRSnJkZXZnSUp3c3pULzRySjE1TEo2N2Mvbno4NW1WMndvdW9pRFpOZ1cwTUNHenNhZmRvYkQvS2hDY2dNZjJ4SFVVQWhadWp6aDhxWEt2M3ZTRnRNcmVnNy9CVi83elFxZUw2SUFPa09MM2Z4QXBCaC9wcHJVS3BtNjRxN2Nza0s1RVk5dEE2WmVxcDBLZTd2YTRmV0l2bnVCUmRCQzRJd0l6MitKbkdaaXk3RTJTanNya2xGbDQ3Ryt4OHFES3hrdE5BaWF4cVRjYUk0c0I0cWdvVzlyTXEvS3VOUjM0a3NDcXdDS1BUY3R5cnJoUlBoRVByT1Zod0NjUlk0b0hUeDZDalpCVUgvYzNkaG9RWEdyRlNTbDRiL3lFbS80ZjYzS3hWY0dVdk9hZC94WitGRDVVVnpRN1FRR2oyL3NCOFZZNzUwemNvOHNxM0YyZ210eW54bExSYU9hVldlSm8yV01Hdzl0OGIvTTI0SllyZlorcC92MzRUbmRCYkdjdUZFY1hQdVI5WW15cnpSWXVrL2hzTzVMOHpuMFVNRlVLekpaeThoMFF1ZjZ2VWFXL2xYWmU0NVVXWHVWNzRGbGorMm5aY28vVzVvR2NiY0M3NHY1aStPYTJVZWtPenUwbzhjei9wSzdVNzhtVEgzQVMreXlLNHl2U09aTlVML0E4cUpoOHJQWUp6SVRrTmJUTVBjKzZFSmc3bjdmbWZDNklQMzc1T0w5TnYvOC85Ky8vYjFmNGFQZzliNCsyT3o5Zi90ZnhmVFd2eDJtTlJpLyt2QlVuY2Q0LzE4NFV3ZC83ZkQ1ZFA3djBKSFhOZEM2N2VQSzIzeDBYVjB0SGdmYWNITUIxUGYvNGxuUlF2SENOOXJwcm40N1lHcmN0WDk3K0FveFh1SGNJejh4b2E3My9tOU9NWEk3M2VIZm55RzlDVC9JOHRmN1cwVFBsZTVYY2gvcFlMenR1M0YzSHZZL2FSU2VYRXMxNlJtMDhFUHYydVIvWkFJa2c5K1dtcWVmakdyRG5hbmxsV1A5SC9KSGZsTzlPV1g2dUVmazEwNjgvdmQzUXNqYlJFdDBjM1ZyUWNRT2ZTQVZEeG5pZ3NOS29ibVZ5SnRabFhxRmMveGw0bTlSditINXMxYjBkN0NCTEFlSDIxTGN5Tjd1L2RwUnRYbi9tNHRuTGs1dG95NWI0WVBGVGIvNll2bXVNdUY5V3d2ck5DZXUrWkRoY212aU91c0xOOEtRL3hLYnpsUkpOSG15eWlaNmFmc3gwbmw3UVh6UUwrTmJ6V05mTjFWdWtxZXMzY09rUkwwNW92NG9WS3JWZ2M3MG15dllpczVZY0h5b1ZLdmVzZkcrblNmSCtxNE9nSUJpMFRFOTRXemNseHJhclZDUTNQaEVCS3R1RHNuemZ6bXV6SFNYMjNIdGNJNGpDeHZWNVBCSkhlNWQ3TC9NeGZ6NEtIeTM0LzkvaC9aajNEeWJBQ1p0aU0zTmx0b21IdDM5Q01zRHJKeTl2QWdrUmVjK24zbVl6eWpROXJ5MEVTQ1EzV0JPeThDcWNIaDBlTEpreE8xdkNDS3Z6cUxoOHAvL3J3OEtsUGVScjBlTG5Bd3ZuTE1XcjNPMk14TzlxWVdaejVRVnNqc3pQL2tIOXZ6cU8yNXUxQi9EUVAwMEt5eGRRYjV0VksycUtFWnR2WGVkQmJZVG9UL1BDVEJMcmJxL3BJR1dqRWI2N2lORmlCYm9NRFBtUjloMEJ5YXpFOHhhUzZZeUVWR0RWT3ZmYnFaVmNPd1gvNitaZzFjOTNNMnpWR1pjRHVyWm04ZWljbVJIenAwdGxZZmJUN2hWTGlkNFhJaXAxN2VjQ25FVkZYQ2VNbGt4dC9HZU1uTzZxYkdTNzRlOEJEeEJDWWtzWXhadVBRK0VuNm1oOHJ2ZDR4Vys4SndkZVpUdFc1WjVuMjF4bFEvZjdMdXZ6Q1dvWnVmNmpXbTlrWFRtRStXeWRZWjVvV3ptRHFqV1ovdjd4bVcwN1hQdFJyVlFvVU1wdDFwL21Ndy9TOHhtTkpxNy9DMzNVT1Fmc3UxTk5OYXZJYzdWdEs2b3F3ZWxNM3N0NDlXWkVBb2p2emhZNWE1N0IvNzdCLzc3SCtCZmNiL1k1ejljc1laL2QxLzZNTkJLcjNMZlgxSGRMMUwxZ2l2eXArL2lLRzMvOUNFU0RKejFURU41YzV6VDlGUVhweW1MbTlBbms5WGw3QWVzOUNOdHpFZmM5TzlxZjI0QXh3cFpNenQvT1lmYSs2b05aZGFQMzlIZTI3dkhOekVvUHZISFB0RnpMR2pLSnRqR2RFTTd1WWZjKzZHNWh6N2p6bjNUNnl0VEt6dHBLMTBnamt4WTBPSkNXT2loQzkvTTh1WVdNU3V1cFNPTmNzVXVHSTBON0MxWkZacVlwNGRRbUdTTWQrRWx0V2VoeEYrekFGZ2tHTmFmdVJFRkllSDRVY1lZWEFNZitUTnpRelhNalNCSUlTL2R3L011N3RrL25jUGQvUUY3djc4dndFQUFQLy8vOU1PU2p1ZUJ3QT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-26T18:33:19Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798310003"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: ffedda1e334156f718b70b90bd9ac798
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "429"
  uid: d5d43c76-f152-4eb7-b530-6ec49dfa3236
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-26T18:33:19Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "479"
  uid: 02bcfb6c-bd57-431c-bcef-eab07358d700
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 16d3ec4a50be139bd4f9f92a580a46e7fb541f4dae76133ec9a6e76c0dde9d37
  creationTimestamp: "2026-12-26T18:36:30Z"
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
    uid: 7270518f-dfe4-498b-920a-d013365c6795
  resourceVersion: "1128"
  uid: 8e162be1-c514-4d22-8674-ad0ffa070775
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 8a832573483184c30473c59358983570e939b25299a4f5d7f00985ffb2b772b2
  creationTimestamp: "2026-12-26T18:37:26Z"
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
    uid: 80e46f71-6be7-498a-a58d-fff7918c65dd
  resourceVersion: "1371"
  uid: 83179698-f9ba-4342-9f00-43896d97af85
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: bff0d794-66bb-4ba7-bd31-7e7f659e1120
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 62TJSHZKMMVROHPDVLM7GXMKNR
  creationTimestamp: "2026-12-26T18:36:20Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "1121"
  uid: 3da5cf31-294c-4309-82db-e41a834cb2f5
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T18:36:22Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "1122"
  uid: a86fee82-509d-46ce-bc83-af77b4ca5dee
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2026-12-26T18:36:50Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-igl5iadjhy
  namespace: zaentrum
  resourceVersion: "1336"
  uid: 9accc412-73a7-4019-87ba-079a432e1f40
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
    zaentrum.io/applied: b57a33718ab6517935ff42be332ef31517d6e9c65b0545c1fb397ff91471b0b4
    zaentrum.io/owner: 7270518f-dfe4-498b-920a-d013365c6795/example-data
  creationTimestamp: "2026-12-26T18:36:30Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "1144"
  uid: 400e9416-01d4-40b1-9095-3d850fa75d82
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-400e9416-01d4-40b1-9095-3d850fa75d82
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
    zaentrum.io/applied: 7a4a9a3a93f7cdb4222c395c7db03af799120e90dac0a5533542a89edb27893f
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-26T18:36:57Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1338"
  uid: 939690bd-0bc3-485e-8104-025aefdece9f
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-939690bd-0bc3-485e-8104-025aefdece9f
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
  creationTimestamp: "2026-12-26T18:37:27Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-c0ff1f3e7bc982c2-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 80e46f71-6be7-498a-a58d-fff7918c65dd
  resourceVersion: "1381"
  uid: 8e07e89b-e9d5-4cc3-abce-6ea66349a381
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: c096e30a43508fd57f0b56ff61dadf80eb63d7f9f94b3ed4e50ee9b224fc5a8e
  creationTimestamp: "2026-12-26T18:38:48Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261226183846-fccfcf
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 0a6ed93e-ef42-4a6a-9efe-46bc611a256c
  resourceVersion: "1774"
  uid: f8f8b299-a71b-416b-adba-1e5d7ab7fcff
spec:
  configuration:
    data:
      compression: gzip
      immediateCheckpoint: true
    destinationPath: s3://backups/zae
    s3Credentials:
      accessKeyId:
        key: AWS_ACCESS_KEY_ID
        name: s3
      secretAccessKey:
        key: AWS_SECRET_ACCESS_KEY
        name: s3
    wal:
      compression: gzip
  retentionPolicy: 30d
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  annotations:
    zaentrum.io/applied: 735a6eff72a48c173e4290c0a736402aa618fd0e381b9dc58fe27fb09e0befa2
  creationTimestamp: "2026-12-26T18:38:50Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261226183846-fccfcf
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 0a6ed93e-ef42-4a6a-9efe-46bc611a256c
  resourceVersion: "1784"
  uid: da6c4823-a7c7-44d6-897f-2a96b59f7ae2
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
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: '{"instance":"zaentrum/pull-secret","object":"ServiceAccount/zaentrum/shared","fields":["imagePullSecrets[name=\"added\"]","imagePullSecrets[name=\"added\"].name"]}'
  creationTimestamp: "2026-12-26T18:36:46Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1232"
  uid: 7377851e-7a40-425c-b724-b87544ae2e0b
