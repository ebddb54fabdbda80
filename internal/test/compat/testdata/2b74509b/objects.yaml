---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1305"
  uid: 20c20f79-7778-48e1-bec5-3dc347b66de3
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:34Z"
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
  lastTransitionTime: "2026-12-28T23:58:34Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "460"
  uid: 6b29b847-16c0-4f94-92b2-0488d818dd4e
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:32Z"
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
  lastTransitionTime: "2026-12-28T23:58:32Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1304"
  uid: ead6360b-0953-4e35-98fb-e541de736fd0
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
  lastTransitionTime: "2026-12-28T23:58:35Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: external-secrets
  resourceVersion: "806"
  uid: 28281bea-9fbd-4ba8-80d9-b70baedf23b1
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:36Z"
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
  lastTransitionTime: "2026-12-28T23:58:36Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "704"
  uid: d4f946f3-a379-4dae-aaf6-36e2bd336e0d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
  lastTransitionTime: "2026-12-28T23:58:35Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1303"
  uid: 7210fb11-358b-42f0-811b-61bf228ed51f
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:59:18Z"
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
  lastTransitionTime: "2026-12-28T23:59:18Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: redis-operator
  resourceVersion: "673"
  uid: 0fef30de-e8f8-43f2-b043-9002d2e48b88
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
  lastTransitionTime: "2026-12-28T23:58:35Z"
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
  creationTimestamp: "2026-12-28T23:58:32Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "807"
  uid: 9fd5428a-b1f1-4d81-ab62-ae1046f35a28
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:36Z"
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
  lastTransitionTime: "2026-12-28T23:58:36Z"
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
  creationTimestamp: "2026-12-28T23:58:35Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "708"
  uid: ffdf137e-04e7-489c-afe2-fc58aea1b8fe
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata:
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "515"
  uid: 40146fcb-fc53-4c9e-bf37-af1be0b49a12
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:34Z"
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "512"
  uid: e47fbdc1-2d28-495b-8b8a-a224b8f90e73
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:34Z"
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "968"
  uid: 2c0c3f85-71cf-427c-bfff-44e5c584f8ca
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
      uid: faf650ef-6a47-4f61-b3cd-c42b06edb043
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-28T23:58:34Z"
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
    lastTransitionTime: "2026-12-28T23:58:35Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: faf650ef-6a47-4f61-b3cd-c42b06edb043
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "619"
  uid: 2bd1f0de-bb19-4344-bf40-7775361fb86c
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
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
  creationTimestamp: "2026-12-28T23:59:19Z"
  generation: 2
  name: archived-20261228235918-6ce58f
  namespace: zaentrum
  resourceVersion: "1320"
  uid: 42a7c0fd-38c1-4504-8b48-2fb96dbd18f3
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
  - name: archived-20261228235918-6ce58f-20261228235919
    phase: Pending
    startedAt: "2026-12-28T23:59:19Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-28T23:59:18Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1319"
  uid: a3ceadef-839b-4aac-b324-b1c6118a8fd2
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
      uid: ccd81d9c-3971-4f3c-913c-0865b197fd6c
    ref: Cluster/archived
  backup:
    archive: archived-20261228235918-6ce58f
    dueAt: "2026-12-29T03:00:00Z"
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
    lastTransitionTime: "2026-12-28T23:59:18Z"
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
    lastTransitionTime: "2026-12-28T23:59:18Z"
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
    lastTransitionTime: "2026-12-28T23:59:18Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-28T23:59:18Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:59:19Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:59:19Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:59:19Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2026-12-28T23:59:19Z"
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
    databaseUID: ccd81d9c-3971-4f3c-913c-0865b197fd6c
    mode: managed
    objectUID: ccd81d9c-3971-4f3c-913c-0865b197fd6c
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "966"
  uid: 33a01726-7d46-4b89-b059-c71b40a76836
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
      uid: f788e58d-f693-433b-a49e-0c0987447058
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
    lastTransitionTime: "2026-12-28T23:58:34Z"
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
    lastTransitionTime: "2026-12-28T23:58:35Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
    databaseUID: f788e58d-f693-433b-a49e-0c0987447058
    mode: managed
    objectUID: f788e58d-f693-433b-a49e-0c0987447058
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "967"
  uid: 8533c0b0-7f93-484e-ab00-dfbd81027fd2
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
      uid: fac3e9a4-5bbe-4eaf-b138-80dec488f11a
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
    lastTransitionTime: "2026-12-28T23:58:34Z"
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
    lastTransitionTime: "2026-12-28T23:58:35Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-28T23:58:34Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: fac3e9a4-5bbe-4eaf-b138-80dec488f11a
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
    templates.zaentrum.io/checkpoint: '{"uid":"2004d8c8-3e0d-48e3-a395-d50aa77e0a25","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2026-12-28T23:58:39Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "921"
  uid: 2004d8c8-3e0d-48e3-a395-d50aa77e0a25
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:39Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"78794ce5-ffc1-4907-ba73-ae95bfebe024","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "611"
  uid: 78794ce5-ffc1-4907-ba73-ae95bfebe024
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
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"6a46fa16-7d2c-4d9c-bcc6-b5fc0fa3db08","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: 4884bd24e95f8348401c81d8a702f24e4f6cae20aa69c53b447e71e18e6c0fd3
  creationTimestamp: "2026-12-28T23:58:35Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 78794ce5-ffc1-4907-ba73-ae95bfebe024
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "641"
  uid: 6a46fa16-7d2c-4d9c-bcc6-b5fc0fa3db08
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
  - lastTransitionTime: "2026-12-28T23:58:35Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"ef2028a2-ce34-439f-aecb-e296be6cab5e","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-28T23:58:35Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "818"
  uid: ef2028a2-ce34-439f-aecb-e296be6cab5e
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
  - lastTransitionTime: "2026-12-28T23:58:36Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"f1a58204-8257-4dce-bde8-1ee1aa8afa18","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    zaentrum.io/applied: 869152a5e1d00a313d42664ce389ab44d2ac84c5478228228bf56adc2ec0f71b
  creationTimestamp: "2026-12-28T23:58:36Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: ef2028a2-ce34-439f-aecb-e296be6cab5e
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "831"
  uid: f1a58204-8257-4dce-bde8-1ee1aa8afa18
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
  chartDigest: sha256:e89e5968ebf84b73898bfa822cfb8664cef22ced2dfe57f8b9dae5f8515e441c
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:36Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"3e192088-67a4-400d-aa6c-5348ebdfbd87"}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    zaentrum.io/applied: 150adc6781054fe7e59fa34c839881fa51c9a33c068e4718e4cd2bc327d473d3
  creationTimestamp: "2026-12-28T23:58:36Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: ef2028a2-ce34-439f-aecb-e296be6cab5e
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "822"
  uid: 3e192088-67a4-400d-aa6c-5348ebdfbd87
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
  chartDigest: sha256:e89e5968ebf84b73898bfa822cfb8664cef22ced2dfe57f8b9dae5f8515e441c
  conditions:
  - lastTransitionTime: "2026-12-28T23:58:36Z"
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
  creationTimestamp: "2026-12-28T23:58:39Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "917"
  uid: 9e0a82b4-25c1-4016-9b82-53eb9aa54358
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "592"
  uid: 9251e810-d85e-4026-9578-8704f773cb77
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
      annotations: {tenancy.zaentrum.io/warning: the tenant has no members}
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "612"
  uid: 67b43c73-5653-4d13-a194-8330dd4a2b54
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
  creationTimestamp: "2026-12-28T23:58:35Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "716"
  uid: 798d40f9-e0e0-452d-9cd3-6e3cd8b630c2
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
      {{- if and $settings.sso (eq $slice "core") }}{{ template "warning" $accessControl }}{{ end }}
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

    {{- define "warning" }}
    {{-   $members := list }}
    {{-   range $role := list "owners" "editors" "viewers" }}
    {{-     if and (kindIs "map" $) (kindIs "map" (get $ $role)) }}{{ $members = concat $members (pick (get $ $role) "users" "groups" | values | compact) }}{{ end }}
    {{-   end }}
    {{-   if not $members }}
      annotations: {tenancy.zaentrum.io/warning: the tenant has no members}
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
      version: 0.2.0
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-28T23:58:35Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "817"
  uid: bb5d5857-7717-4b16-becb-159768d2ae66
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:43843/charts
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
  creationTimestamp: "2026-12-28T23:58:35Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "819"
  uid: 7073ea78-b72a-4dab-9bfa-416da25a707e
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:43843/charts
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "486"
  uid: faa32227-f3a6-40c4-8ad2-90ef82eadc85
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
  creationTimestamp: "2026-12-28T23:58:34Z"
  generation: 1
  name: acme
  resourceVersion: "487"
  uid: 77b0cdd3-9da3-48e5-9db6-038368656604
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
  creationTimestamp: "2026-12-28T23:59:21Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1327"
  uid: 147f4e92-82e1-4634-aafd-d1ffbe31487b
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:43843/charts/example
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
        ref: oci://127.0.0.1:43843/charts/example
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
  - createdAt: "2026-12-28T23:58:36Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-28T23:58:36Z"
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
    zaentrum.io/request: LA0f1xKFhLBknQIkpJFN7aPOVuKWCJa27I5LQLPm_tY.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-aa0bb3fcc351c8142db4986bbdb7bc1d-335b149ce9467c3f-01
  creationTimestamp: "2026-12-28T23:58:36Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "911"
  uid: ae37a05c-aef0-4f67-80a5-47c5d908e277
spec:
  chart:
    ref: oci://127.0.0.1:43843/charts/example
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
  - lastTransitionTime: "2026-12-28T23:58:37Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-28T23:58:37Z"
    message: 2 of 2 components are ready
    observedGeneration: 2
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      ref: oci://127.0.0.1:43843/charts/example
      version: 1.2.0
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-28T23:58:37Z"
    ready: true
    renderVersion: 1
    revision: 1
    sources:
    - digest: 8ba229dfd88b299e
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-28T23:58:39Z"
    name: example-migrate
    run: e5466cf6b8d94161e3101f70d88b8d45
    startTime: "2026-12-28T23:58:37Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:43843/charts/example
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
        ref: oci://127.0.0.1:43843/charts/example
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
    ref: oci://127.0.0.1:43843/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-28T23:58:36Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-28T23:58:36Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"790ea305-f217-4339-af67-c1c452ae0596","current":10,"generation":8,"revision":3,"deadline":"2026-12-29T00:04:10Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2026-12-28T23:59:09Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-9316c1f160d41b542c7e258a9b5174f9-d5bba9222ec889f9-01
  creationTimestamp: "2026-12-28T23:59:00Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1272"
  uid: 790ea305-f217-4339-af67-c1c452ae0596
spec:
  chart:
    ref: oci://127.0.0.1:43843/charts/notes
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
  - lastTransitionTime: "2026-12-28T23:59:00Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-28T23:59:18Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:43843/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2026-12-28T23:59:17Z"
    ready: true
    renderVersion: 1
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:43843/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2026-12-28T23:59:10Z"
    renderVersion: 1
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:43843/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2026-12-28T23:59:04Z"
    ready: true
    renderVersion: 1
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:43843/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2026-12-28T23:59:01Z"
    ready: true
    renderVersion: 1
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:43843/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-28T23:59:00Z"
    ready: true
    renderVersion: 1
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-52cff6e62b4a6c62-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:43843/charts/notes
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
        ref: oci://127.0.0.1:43843/charts/notes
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
    ref: oci://127.0.0.1:43843/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-28T23:58:29Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "372"
  uid: 34619848-41ae-444d-bd23-ec4b98090689
spec:
  hostname: 127.0.0.1:33939
  identity:
    issuer: http://127.0.0.1:38459
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: 85d98a42e46fd6449d8c9345e00d0a94aa28e59f6a7720b9aa02288eae9717b9
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: a3ceadef-839b-4aac-b324-b1c6118a8fd2
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:59:18Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1309"
  uid: ccd81d9c-3971-4f3c-913c-0865b197fd6c
spec:
  bootstrap:
    initdb:
      encoding: UTF8
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: archived-20261228235918-6ce58f
      serverName: archived-20261228235918-6ce58f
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
    zaentrum.io/applied: 18d54418d7a066b6bc140433f076c677df02d83881d86cad63efd9d6d3c73164
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 33a01726-7d46-4b89-b059-c71b40a76836
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:35Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "722"
  uid: f788e58d-f693-433b-a49e-0c0987447058
spec:
  bootstrap:
    initdb:
      encoding: UTF8
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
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
    zaentrum.io/applied: 36f4dabd1b3a4627db2d5425abc49140b11d602b09dd80b01d4ceb79e82d879d
  creationTimestamp: "2026-12-28T23:58:35Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 6a46fa16-7d2c-4d9c-bcc6-b5fc0fa3db08
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "634"
  uid: 08ee4de7-d1a0-4ae2-a7c3-c8289141723c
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
    zaentrum.io/owner-uid: a3ceadef-839b-4aac-b324-b1c6118a8fd2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: NI222YF62ZSZUPE4MSCLVDJSKE
  creationTimestamp: "2026-12-28T23:59:19Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1314"
  uid: 04cdf32f-9897-4327-a8f8-ba7bf49946e9
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 8533c0b0-7f93-484e-ab00-dfbd81027fd2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: QX3Z63HV42FDHJTGCDKJE625XQ
  creationTimestamp: "2026-12-28T23:58:35Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "692"
  uid: af72aee4-f55d-4948-93c2-4eb16fa464db
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 8533c0b0-7f93-484e-ab00-dfbd81027fd2
    zaentrum.io/provenance: owned
    zaentrum.io/revision: ITSR76RRNY7HQZMDV5SNOEVN5S
  creationTimestamp: "2026-12-28T23:58:35Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "684"
  uid: e3a73215-a715-4557-a097-aa3ca3f29983
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 2bd1f0de-bb19-4344-bf40-7775361fb86c
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 4N5ECEF7Z7JGSGXWEMXISWNYJJ
  creationTimestamp: "2026-12-28T23:58:34Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "516"
  uid: 46755c32-c7fe-4465-9d9c-d9cc2d26e812
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 2bd1f0de-bb19-4344-bf40-7775361fb86c
    zaentrum.io/provenance: owned
    zaentrum.io/revision: CWLUOEKD3JMGOLXIOSGHNEMX3W
  creationTimestamp: "2026-12-28T23:58:34Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "588"
  uid: cf677889-a4be-40f6-b90c-f29b7fe414aa
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 33a01726-7d46-4b89-b059-c71b40a76836
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 7SGRJDMR2W2Y5FJ5GF2JKH2EHA
  creationTimestamp: "2026-12-28T23:58:35Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "725"
  uid: 7b9e8289-c782-4762-ab31-3676b4bd2f0d
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:35Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "728"
  uid: 83368fbb-786b-4833-b813-09a90c22c7d5
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzM1T2l1aEwrVjZqY1Y1MVYxSm1SVytkQjJBWGpPTTRLS3dqWFc2ZENpSkFsQkE0SmpqamwvMzRyT09QT250MXpxODRQWHlDaCsrdit2bTdUZVFFY0ZRUVlZRTk1MGk4SVpWUVFWT01NOUFEbCt4SVlMMkJQYXlGL1RVakZ5cFlrd0FENlFML3REL1crZnY5Rkh4bVRlMk0wdmhuZDZlUHgrSFk4aVVBUE1QUW5IUkxDaU94TXU0WEFOYTBrTFRrd0FPUkNJc1kwWEJhVk1nSTlJQ1NTalFBR3VJWTQ5d0RPVUMxVnVnV1JLRUVTcWZkWGN0L3pPcEJhWExBSE44T2J3UThSUFlsNDBxZGMyNWUxOXM3MTMxcmRjS0h4VW1hVXA2QUhVRVg5SzlaQlYxbXdFdWZBNEExalBTQkpVVEVraVFER2Y2NnBYRGMvUEpkMXprcVUzTFNvWUNxSkxtZEFSa0pDNi80M2FLL0tjTHRna1dWUzRwa0Q1R3pTUkorMlNEOGV3bUNkNHBHYnhjVmFvbUJ5ZXFKbUZsT3ppcHdqZy9Qa2dBc3BZdDNPb2JOZ3lHRk5aSmtadEZjTTg2Z0s5WTJBemlTTEF6K0hqbjJDRG12ZzNDMGp6Mnlqd0JiUTZlSU9sblQyMjdLZHlmMTI4SERKeVczQ1lNamd4M0lLNXk3RHhTVERQRStYYk1GaXg4K3d2bW0rRkxhTXZGbUo1NHNxNW00QkxjaHdPMkM0aFQremE5WjZsbUcrZmwzbjZZT3pPc1RjelJRbmFFMCtJc2R1RTJ2eTFNVzFKbDRVSEZtNFhiRmxydkxmVkhBK25GcGMzaTI5V1I1Zk1LZlFtZ1JoY0J4RzI4Y200cjZJTDF3L0o0WGY0b0xsa1dmZVE4ZGxVV0VQNC9rNlhYVGZOK2x5TzV4YWhmMk0vSWhodnFwaWZYd0w1K0hSS21RVkYrdmJkL285eElFL0NBTTNTNXhQdHhhZHBWM3NMMlZLUnVLS3AzVERJNU9GcC9JQld1YXB5MzNrSHZEWE1pVzYvWXl0U1owRUM2VWpTeHovdEN6WVlhbXo1bExYRlh1aTVoMXBaODJtOEVVVTJLZkllOVZoUHB6dTEyVUs1K1lCYy9mMGxKWXB0R2JwMGpPZjQ5Rmk4T2JuRjdaSUF2KzA1S3RCR0V4eUx4ZzMySm0yaVdVcWY3bjBCZy9oMXF4OHBZdk9EdkhYTWcyMzVqTnVwL3JqdXFwUk1Nbi9IeGJTdTc2YTd0ZVZqTFp1RmpuMklQelNjZTM2NU5YM3RTNmQzUWs3L3RjdTMvbUNZZWRZaGJwOStqSEc5ZHZIZU9RM2lmVjl2UjQ3TElXaDZtNk8wTll0MzljODJacDV1SFhaWnVTMjZobU44cTRXcWdiSmZKRWxqcy9KYTYwU1ovcUE5V2tEcmZHYnpSMXBCMmtVVFBLdXQrZ3N4YnJTZnpXSVI3Q3JOYlJNR1c3ZHIralRNUXNMWCtEVFAxVlBsOFZiVTZpYzMycjYrejVUZTlENWgrTmFzL1JibjE1aWhQcTBTUnk3aWxWdnZOdUgxa3pDdVh5cjd5bHg3Q2F5aGxWTW4xTVVETE5JMzl4Q2E5RkdRVkxoa2RzU2IxSS96UjhiRk53ZnNHTVBzYjY1Zld6SHgwZHJNYlhTWDM0QjUvLzJ3QUd4UnAyUkwrcGM1d25rNmpXblBMa2N4WkxzRytZUkNYcWdLdFVKZjNjM0dKelBQU0J3UmdyMGR0anVLVk1nYXFHR1FjbjNORlZBcUpHWmVwSWpGWkx5OUJFSlNlb0gwbm9FMTBUK1pQTDFPNWR6RHhCK29IWEpDOEs3dWZMNENTN2hyNTlXUGpCQVZaZEpnN3Q1Y2U2QmZjT1lPdDZmRHFTdWFmSUg0N1JTbzBKSXdqSHBFdUlvWm1ya3lib2hQU0RvU2ZrTkhhb1FxektaY1Y1S3BFSjAycHdRNGJKdWlodGFma2pJSGpWTXFnbW92MXA3QkRjMWxhMVZja21PWGI2Q1lEVXpQOWVsMGtidHlMWlNNZHlHUzFxUWp4Y1UwR241b3p0aXJIeitYTk1EWlNRbG53UkdERjBHNUI0eFFUcW4ra0F2Wkw2dlRJRTQzUk9oeE8zMyt6ditMODBybXhvVDQvMDAvZkFIazNESHY0MVZRenNNZDF6MWdxRjVsMmc3L2piZmpSM1hOQ1c3b2YxZTdSMFhGY0dkZ1NDTVlGbldodmFDcXVvbWIySlNjeUtKVUVKU2RiZmcrQ2NJWitXcldJa09SZFA2M2NyUUZNY2QvN3UwVUZXSkQrKzRmV3Z6UDh1dkpoV2pHQWxERzM1SDk1SjFnU1RPbGlnbVRQd1ZBZDY0dktHOXowejkyRjlHMXJRckEvWERKWmVJY2xLTDY1YVMvT1ZDWDd4ZXlIb2FMVkJLREcwSGFwSlNJZXYySnIvdndsV29FY1FZM1F3SE8zRGU4ZmUzdkdHdnUzdUpDcWxldmY2UndQbC9BUUFBLy84WFluTWwvQW9BQUE9PQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:34Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798502314"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "556"
  uid: 5d378452-09ef-4416-b6c6-61f71aaaa1b7
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUNYZmF5Slk0L2xVMFRONlpwSi90c0lSMDhQLzBtUU9LRWNLWXhCQnJhekxUMml6SmFBdVNBSkhPLzdQL1RtMVNsU1F3N3U0M1BUTm5YanBCVXRXdFczZS90MjU5YjRWNllMZXVXd2ZkdnRRM1RtUmFyWXVXRno1R3JldnZyVWR2azZUL2JkbXhIK1cyMWJwdWRkdmQ5NWVkN21YM3c1ZHU3N3IvNGJyMzdxci9mdkIrOEw3WEhXaXRpNWF2di9BRHkvYnRGTDRLLzVHWUd5OU92U2hzWGJmRU1FbDEzK2ZNS0lqQlM2MkxWcExxYVphMHJsdkZGQmV0TUVwdDhOTXFuRWRjRW1VYjArWTJkaHdsWGhwdGNzNUxPTjMzbzUxdGNVYk9XZmFqbnZucEZiZTBVeTdlUkUrMm1WNmhqeGJnbXdzdTJuQUlEMWNIM1E3VFRSWmNlZEZiOU1vbEhKZUxRazduVWp2VXcvUnFGWDZKT05PMXpUV1h1allaTXJsZWhSeDMwRzB1dFlQWTExT2JRNkJ6Slo2NXk1QWpVNnpDMW8rTGx1bnFteFRnUGJCVDNkSlRIZndkNzAreE4xdDdreUQ4dEsrNlYrMGExajZGTmpmY09CSEhmK1NHY2Z3WkFjVEY5Z2FEZk1INVh1Q2x0c1dsRVlRWi9md2ZDUWVtU21MZHRKUFdSVXVQUGFtWWF0c0Y4UG1SdVc1ZGg1bnZYN1RJdXBMVzlhOEZrTVdQYitlZnZ0d3NyOUo5Q3VDREsyblp2U1FWK1VWYmsvdXVFUzRPNHNkb0lBcCtwbmIzSFUxNGNNUmduR3Zkd1pQRzk4dDN2R0VtVG5hT0ZrNjN4a044TUxydm5FZWxmUXZIRXZ4QUZLUzl5UGRsVmQ1M05PVXVNN3R6Vnd1MHJTRXNZaU13TTBNZXJMWGwwUHZTN1krTW9MKzFoSEZibHdlWjZJMEdqL2Z4ZzVHUG5zeEFjaTNod1ZHWEl6enZmV2ptbzUwWkRMNXA4cno5eVlrY1VVZzdhaUE5V2NMT1VlVitadlFXOEJ1N2x6aWFjdU5NSnd2ZkNNYVpOUUV3RERwbU1QZEZmcHFwY3NjM2V5Tlg3VW9IMFJ0OUVDY0wzd3o2cmhtdUhUSG91NFlzSFV4aC9LUXRSZWQyTXNwMXVkK21jVFFMcDM0NW5waUozakRTQkQ5bjNnbkdPMTNTZkRPY3gwYjNYWHk3SEEwZWw2TlA5dytkc1RoSmY2YnhVOEx1YncxL2xHdXlGdHM4ZUg4QTRQY01RVnAvVmhhNUpUOWdIRXVaeGtOYy9Xem5iVWVYVmNjSUJtMEc1NVBwVmdlNDRmc0hveWZsYWxkYWFzcG9hK2J3dTA5R1BzSy9QemhtSU8yTTNqeTJoRUZ1TDBleG1ZOWNROWh2cmE2MEZvVnBYeFFXdmhhTU84YmtQaFBIYzkvaXkzMlloZk90cFV5Zk5HbnFtOExnTU9OSFc5TWIvV3pudzB3S3hva2xTd0FYR1lCUFZSYXgwZTNmbTRFVTZJb0RhR1pMOERoVDBQZWlNTWhFNGNheEJBbmdwVDF6MEJvMXViOFdKNTBCN3krMm9qQ1BOSG0rRVNlTFNGdVdzSmlINkZia1IrOVYrUUY4bjVyQ0h0S0RDWEE3a1E0WTcwdE4zdnVxTXZkbmE3RFhEd0FPWnlhL2czUXo4NmUrSVVpdTJYM0l2Z1RqVkZQbU8xV2UrM0J1NTVkZldqOHVHaGpydjEzYmorMU5jcFhHZm9XM0lPNzhETkM3cWt4RG96dGZ6NEw1MWdnWHVkSGRKNW95L1ZUUzQ0TUg1a0Z3YUs0eGtYd3o3ejhaM1g3YkRBYUpJVWo1aktIUDBRZHFiMDdDRG5tQzRKRGdWSkFDWGU0RG5uRE53TnFxM2Z2TTdQbVptb3NsUDArbXJoRll2aWpzWTdOMzc0aEJ4N2VFOFZwVkZ1NHMwR0lqR0NlNkV2dG1lT2VKL1BSZ0N0TFRETWdGUVRySWVXek5ncmhualJkYnZTdGxKajB1UDRSMHF3S1llTmMzbDhNMXRlYURMZmVmWmtGbkMyVlFPRytiZ2Y5azhXSXM4bTVtOU82ZFc4RjF6WHlZaWZ4OVNXZmh2RzhFZDVrdVc1blJtL3FMd1BjTllYRzRYYTZaZVVWK0ZLaXluNGk4dXpNRFA3TUVGY3dCdjBXeWFYU3dKdE5ZN2QwRDN0aGJzcDlyeXAwelZlNGNYWDduSUJ6MVk2M2IzNXFCSk9peWxHZ1RzUDUzTWNSdm1QNDhXdzZkS3A5Qy9QTWQ4Rys0dms5VlBtRmhBTzlWNTNnUGFYaXkyQzdEK2Rid2hzK3V2WVJuNUJ2QlBjUURobTk3NjQwZU5IbWNhOEtnWjNnalNHZTYzQWZ5dzFGbHJhMHBvcVBLN3h4TDdzZEdPRytyOGo0UmhVRXVDdU5NdkFGNjRZTnozNzUzek1tMFl3UVBpVGlaYnpGUEx1L1g0NCtpTVBDZ0RKcmNPWVlpSFN4K2RMQ1VhVmRYTkY4VXBsdExjREtSajdhbDdtamdsWERxcWZKOHJpa0xWeFBHYlhVcE9qT2xNK0FwT2tTNkFQTHllOHpqdWRFZHRHdjhBR1Z3QitMY0lQKytqeHp3eld3NTZ1bktJaEw1UHFVZm9Hd0FNb1grRGUvQnVHUDBGcjdJdnlQdnNITEtHenFNWEEvdjNvUGZSSDRVYWZJK25ZWHphTllyOWNoTUdXME53WCt5djBTTzNwVjhjeGc1Z0ZaTG1RSDFNSlIxczhEZnpucHd2MU9qTjRLNjB6eEV6Z1BhaDRFV2pCT3orNUFzQkNuUmxJWC9XUVo4TmZkUDBNRklGS2F4RVVEOTdHakJJTWY3eU1vZWZ1U0NiM1VGMEJYZzhRZkhVb2FPSlh4d0xNSDFSVEMvSUIxbTNvZzNlb3RJRk1ZNUhHTWlIU3p3dldMRmdKOHR1WjlveXZ4UXhiV3UzRGxtVjJyUHZPRzNXYStnMnpYUWgwYkEyQ0toQ2ZRNlQ4dVR4VVlIdUlmMmk1U2FrMFcvdHBmOHFLMHAwMHhWcG4yUm4zNGtjRDBFZ3dUb2V0R0hhL0l3ajdxbTRNdWFNajBBL0g3eVJya2FqSjltd2JoakNlN1dEUHozU0orOXkvU0RlMEI3b3U3NUlJMk40QjdUSVlacDBobmNBN29XL0V6YkFWa3dpbzFnbmxqeWdwVzl3ZFJWMnlWZEl6c0w0QUhLMDZVbXE1Q0dWR1VVTDNyVHJhVU0zNHNUd0I5M21hcEliVjBZNUxvU0kzcnorcHRQRXlBUFBnRGFoSEJnZWJQV3V6NldTMytHYitLREpVOHB2VHRNUlFHdmZUejN6VkNMMWE0MFVydnpyU1gzMjVqMjRYNGdPRVo3U3g2MHRlVXdNNFBCMXFMdG9lNGdzeUI5N1gzVDZ4ODBJRFBrdVg4dno1K01ucFJaQkhaKzZCaVVuc1BqTnVLV0dYUE4ybmhRWC9YdUFYMWdtT0Q0Nld6WnZnVzRsZ0lwTjd2KzFuaUtITGhIZWQrMWxFVms5S2F4SFNEYmRSWWs3OHk4SHh2NW9IdDNIeC9COXgvWit3YWV6U05IZ3Z4RzlPV29Zd1FMMy9SR3BmM0pZM2syQVhBQ0cyQVJxY285NWxOc3N5MUhzYUdNRWgzb0QzN2ttdm5vOXFFOStIUUcvMUcrUUtuZktIdmIrZlRVZGd4WnlyWHVnM01MNUxveSttajBSbjNhUmlVMm5wbXZ3VHRRMzRyRW5nVDhHTXc3Wm0reE5lRGZPNzRoVDVHZGdkNmxkTzBvMXJ3UnRDSEtNZnVGZlNzR2M5ZWN6RHVRdDJuOXpQZzlETHdJRnRhR0IvYk5rNnFNRHBhODkyZkJQRkdWZVZ0WEhNQmpXK3RwN0FFZGRlY0JXQ0VmZ1BjZnNPOEMvcDVyQ3JXMnNNQ1ZWL0ZKN2xSNTZodThTTU1OL0RIWDdDMWltNGMwUm53aTc1WlpjOFhXWVBFRFpUZnRFeG15bEtxQXR2TmhCUGIzUEg4SjJGSkFGaEFiYWtyNVBNVWVNWFpUdzU0TWFMNUZkaUVjczZCelpIc1dkczdwTlVKNzlzTTNjWXo4QVZXWkF2Nkc5b3ZSVlIwdDhCTk51ZHRTY0lSR2I1R2F3ZzdiTThBSGRhSHVBellwNUpGeFNjdEdJUGthUDhxQVgycDArMTJpRTg3Z0U3SmVtdTZvdFF6ZmYxNDJ5NFB5SGRHWkFSOVYwSEtqMjdrMXU0T3NhVjl2b2M5Tis2aUUxb2FlMmdONmJwQ0N2WU4yYzRmNG1FTlA3WTUzWms5S3RHWC95UkRHQjB2dzMwRmRsb3NNUFRCeXNLQ0I0VnBCYXpob0NrTmJWVDVtK0kveFJjcDFBTHZ2R1A4V2NnRFR5VTRIL2gvTnYveTB4UFZSZnFKa3lHVG5XTUtnd0djRFRBVXROdnQ4WHBpa2VtamFWN2tlK1AvQ2dBcS9LQnhjTkZhek1DMGQvcEpCZ0tLNHB4eGtvZ1NNbnRRMkJMK3J5Y1NZd3h2SGozb0dJQVordE5Ga2FZZU5RQ2pva0tGUU9KNUFXYmdBRmlDVURLSUVXWVo0UmloVDR5bDNCV0ZNeHgrZzhnQ0dJTE4yZnJvMTFndGdtTFExYWRReGdWUHFqZHBtS1BuTkc0Z01XN1U3OTgzZUhUUlNWYm5mRjRWQkFOZWx6SDFtVFVCUWRRY2RRN2gzd0J4MEVFS2NUSDJyTjQwdDRRSGhDemxNWlJDRVdmZHdiUVlTTkZvQWZxRWlGUHlEeFEremgwQktOSGw4MEpaOTJ1bDNicHZwZ3pHK0dZZmVHMmEzU3pyQUFweFlDUmpGY0IvdXU0Tk1DL3l3RWl3NEdUQ2lISTNFRUFhOWUySXdqVWVKS3ZmOVdqQ2tWS0pBc1FHRHo5ZjQ0VUFVeGpzVE9yNHNIaWpudmhCeVJ1T1lpUEdRazhjbzRQZVFUaFZBandzd3pudFZsZ0NNSFdPSkRTOTVuSmlDNjFJRzJJTW1kM2FHTUc1ckQzNW05aGF1RWN6OWs4NWo0ZGcxQm9xZWNRYXIzekM0aDhFUk9CKzFqb2RBQ3VCdnhKajlFc0ZBbEtsSVcwQnZqY1k0ZEZwSHJnbnh0d0FDRFR1WHdBakhheEhtV3lQUVltMkh4aGI1VVJmdTlSZG9ySlBmVXFPNzhCc0NFVStxckFWR2Q3L1c1WDVJQWpGby9jVzNMaDI4ZlpoTWdmUCtybXJjbnhFRXBNZXNDKzZQTEQ0WUE0YWlueS9DMk5Qa1hYVzhralp2R0Y3SCt5WmxPZ3dVQTBkY3lxMUFXbGNWQThZci9KOG1TSUdxU0lrMUtmQk41b0Y4Qlp4U1lFQk9oZFMzbHp0bmlnMTBLTGRwV1ZZWkYzMFBaTzdVVllHeUxNWVlEUjR4UFJRdzhRdTBqOHZSaDRMdUdzZGpneEVNYlpRNExIREZCdStiRFltNjBWYmkyb0w3L1BCZUhLZFdBY3NFOC9Oa3pzS0k4YklBK282bHg2MGF4TDdhVzZDQTEzanFhMC8wODJMTUpnT0FjZGhGYitnaHgwdUVqci9SOFYwRDBBYy95b0JzMElCYy8zaXphOERkTjREbkIwRFhIeU5uRnZodFRlNGNhbXZDeGdINnBsM3dMb09qS3U4OUFDT3V6ZENPMFVWT05BN1lRU2RmbktUVjRFUDNicmx6NEhvK1JnNHRpMmRINENVT3NwaVBQbW1LQnB4RFZ4UHVIUlVacXE0bDc5c1MyVE5obkJWQms4a28xeFV0TmdRcEJISWI2YTdDTHRnQzJWNTdoNkdMVWR2SUtVY1V5N2Jac25EK1l5TmMrRnB2aWdJVjY1cWNvblRVVWFma3lWTG1iYVBiOXByb0NzZ2dWWjQvYWNyOFVPZ3hLRWNZdUxFTW1QcW1Jc1VtNEgxK3VqTUR2NnZMZTErRHlRLy93RHhuQXE0c0RpQ050WW50MWlrQ0ZDVXY3ZytGN1A0RE5OSEUzMGEzRXdPNzRqazdvT3A4L2lsK0NPYzdUYTdLRFJMb2pvNGtTRGFHYnY2TERHVm9LSVRwejBlK0xTS0ZaWVFCUm5zOGtYK0hqZEFINUozTDR6WHlidHUzWmlnQmp4RWl2UlNNZmYrRmdqRUZ4cEQrWU9WR1Q5cVpoOGlSZXdET1JXd3lIbTJmRlZ5VFhhSHNIcFVPRnFhamNnT0I4aHFudEpLbHg2STJlalI0bExDQW1taStHVXdQbjd5UmdSaDY1MWpkY1Z2dHVsYTVScW1NQ3ZKdEtzbzRndCtKM3ZRWUxFeUVRTUVFYmdWU3JvYndlYUlyOC9hTUgvVlVaZkdrajQvZ3BzdEd1TWs0d0lqRUdVd0loNnFNZG9Xek01a1RtSUJYN3FGeFlLWXFFU2VXYXduelNLR00zaE5aNFlwQWFhZXpFOUU2SUx4UVZNZGQ2OGc1Z1pGVFNKL1krd1FLU0NVTTZMRTB3Z2lTczR6M09sM09nQk1tK0JNekdIVE1TVUVUYTEwUmFXTzdXZGorZVpwN0huNDZTejdwRE02aGl3b2R3Z2dzTUg1MHVmOWtUS1ExbTBXMWN1aWNvZXo3azhVUFBSUkpGcDBad1RlTXRGbTVyaXo4MDN0UXlBdmF1TWNSUnBUVlFFYjZuWFBmM2Z1cTNPK1kvQ2pUWkdrTkZKNHVTRUM0SXhvRU5PT05mTEJPZXprNnFOMXhvQVdEQkViL2MyUndJNlZZNXpHNHR0NG9ON3BScHN1RFkvdmdtaE1xNjkycDg3aldsUUJlTzZZQUt5SVM0Q3dBWHBqeFFQbnZmVXVRckxwc082TmlJNUM2bWlJV1NyZUJCaUdQUVA3MCtyRlJ3RmJTQXViMW5Ua0I2NFRHWHBQTXdCVWdVcE44T3FKa2lyOVZORTAxaGwvV0JnQTFIcnRBOVptaGxKSWNqaXJ2ZDdwd1UrWnl4cVc3OXZlN2ppaTAwcGhEd0xsN0ZDL3N4MGF3OEkzdzNybnpubkVaSnlreHplajhRYTRwNDQ2dVRIMWdjZ0kzVzZQTVhidEwzRXpHclVwb2Mra1REczhRazJlMkhQMU16R1JkQmxyZHlyRTcrTkhvOWdOZE5zLytua2pXazNEU2VkMW02NENLR2I1anpQbGlmVVd1WkZlNk9EQlhoc3c4ektFMWQ4dm9TVzF6SXBIY1dHVk15elVEc0Q5bUFyWGdId2x4VU82QVZOTHpGT1hwK3hCZVBaeHZEUjl3dnZOZTVBRVhTMjFWQmhMaEpxdmtwa204K2NtV2Rwa2RqSDBqWE9TVzNERVJUeFR3aGlobmFHMnArcHIzNG1SSDR6dld2Q1AwU2JRQnptM0JPcGMxTktFUHM3WGxBd2wrSWxZUFk3WUd6S05LbWNVUDI3V3dIN1VYeDhZMWhYRU8rSDBXZ0RWMGRnWnlEeWtUR0xsMXMyVTcvVXZEVC9keFd0UXdRSmVYem9YV1E0TmdQVE9GU01qNy8wT3k0LzVzSG1hdDVsMlpNNEt1R2FBL2FkQXdqNHRDdXZPUEpEeDZ0cXhpM05ZRjBWcG53MnQycGJZRnRIanYyVzhLV0RGKzYyRVN1SCtqV08wbVRhSFJXaDJpR0tJd2x1bUpGVmV6SG9JQU9OR1V1OXFjdEZ0SHdiaTF1bjNmZENLSERyTVV1Y0ZENUJnOUt3T1dZc1V0UkRXQ2gwcDRoc2RXd1dTVTZQS2N5SmRFNUJ2ZnkyRk5ZdGR2RzcxcGpQUUg5T1NDVTZIcEIyTDlqMUhOb0s0c3RtYmcrekEzdUl4UkhoR0huSUFsVkpjUjlQL2FqaUVNUWtCLzROMm01NXJpK21xK2M5VGUxSWMyUURNZWZVM3dLOStQVWszdWVBQjM1TG5SKzVONEZDemZHa1lWR0pFM1pRcjdXTzBpSzl3OEFpOVpFL0NpRE1GL3d2cjNRRm1MNThFeGdmVkhaOEk4ZmtJMUtSKytOY0ZDMTUvaVdvUlFVKzZieGs2TXJ0WDBuQXB0YXJHbW1PeTNRcEgzdzg4dDhQZktPNGkyb0tjYjFIRUphRVAwZG80WVZtbU9laGJzdDFBMmdEM2lrYmVzZFFmdFFnZDhpWnhIdkhjbyt0RVhkSGtQK0g2aUtZRG5zYzdxelgxckFpeHY2L0NjbmlyMTdqQmJJQjJYTFdEcWJCcWdzUWRsbXVxWnNWby92bDYwdHJxZjJVbnIrbnRMRDhNbzFWTXZDajl2N0Vkdlg5Uzcwelg0clF0U0JBKys4UDFveDBkaHVvbjh6NzRlMm5OU3U5NjZmdFQ5eEw1QXIrRHk5d1U1RCtDQkNmRUxZZmxKV1Y2ZjJKdXR2V2xkdDl3MGpaUHJ0Mi9YbVdGdlFodlkrdVR3UUxJMVliayttdDRIcjM5blJzUGplS1k5Tk0wb0MxTjh3S0lzbXY5eDBmTEMxSFkyY05WOEZENTZEbHdYWFhXUEN2T2oyTjdvYWJTNVNsSjlyYWYyNXNxTWdyZmJqbUduZXFkMTBWcDdvUVZQUzFTSHV5ajlGakRPSlJubzBxU2ZFNWlEekUrOXk4cXJyWXZXeGtabkgxclhOTVJvQ0xpT2VPTnRQZDkyYkxneHppYks0cVIxL2V0WGFuanc3OVovQVV4ZXRpNWEveFhGZHBpNDNtTUsvb0dSK2dyODNkVGpKUFB0eXlSUFVqdDQxZm9LaDRjN0NNWTIvU3hKN2MwQ1F6VHlkWFB0ZTBtS1pxczhsVjB2dGN1bkJTeEh2cTQ5cDcvSHkycGR0MzRxRWY0VEpPSW8vQWhQc0h6T05rNUplOVNKRWpSOGtvZW03SVZXdElNLy9MaG9KYWIrK0JqNWxoZkNqUThpeTRhbk40WUZMd0RrZ3UvQVk4OEpvNDA5OW16ZmdzZ2tKMFN1SHIxUTk3MkR2VWtBMGNXMmViV0pmRHY1OWFldlYwKzc5RXUwdHNPazlmV0NqSitrRzg5TXdjaG9wNU0vUUhTOUVnZGY0TXV0aTFaZ0J3YUE0ZnI3RHdxWE05MndmVGdyTlVoS3ZxRW9pd0JETU5lNmJwbFpra1pCNndkRWxXc0hNSkFMSS9maTJ1ek9JMDN1dU9KVDVJaUIyN1ltdy9lemZBQ2p4ek5sL3FRTFVxb3UrMXN6TUxmYVpPcHE0WDE2OTlIY0Z0L2xZZ0xWUTdqb204S0Q5OGtiZWlRU0xuclF4ZkJVZWJIV2tjcHlqZkVvTjNvajN3d1h3SFR3UG5talFJVlJkdlF1WlU1NlNLelRaZmVpTitPSEhsVm1rNGo4OUVpd0RENXJ6SFlpc1UvY1NmaGVKZUFEZnlzemYxQ0ZRTlhwS1FUT3lYUnJDbEp1Q1VDZGlPL0ZTWUpWMDVTcEFBQjR0WXNzeWRDekp2NU9XNHJ2Ulg2S3MyYjMzcXcwRFY2Q0svUk5TR1U2bmlKSHpxY05wWmR3UGJRclF0YUJ4NmpOOHpPajhzTjZhU2hjVnk2dXpVQUtJTzE0ZDF0OE5DSEdKc1FXQmZPbWd4bGorckJ3Z0xsbzJqRjdpMXlYK3lIQytjaTE0REdmZC9DWjRpZXB1dXk4ditQYmZVVkpkck9QNnVGeGVlOVIyUm5pVHBaelVpVjc3THFtYlZzWitZanVjY2s3ajJrWlBYYzFZWUhXRW95VGgrcCtDNmc4bTk2N091MnlwWWlBZG5GMk02bGtkNUxtOHFlcHhZeC9sT2J3YytLcXc3Mmgxb2VPWWhDNjlvMVFTakd0RkFIMEdWTldWb1BuSVBxZDZqNFdabktGeGduZWo4a0Rlb3pUT0diWDk0SnhHWnJ1bzh3cjJuOHhrREpMYnVQOUdmUU1XRXFKOEVKTWZVUjdoY25wS1VvN3FadkFmd0QyNS9tZkhoL0luNTJtVE52MkEzSXI4YjdTKzljeHV3WDhJWGFOajhBN0JESnZEZFlJWktFcTcrL0orSG81TnNVVDQ5d014bjBrSzFGMitobTZTblc1ZjZmSi9kQVNITEEvZTdhcUEvMnY1TldHZjA4cWNGZjQ1NC9LaXBuZjNzdzZxVHRUb3Qzc2kyL2Q1dmZlNDVLaEdjS1hZTi9vUFlKSGlvekFoUHhoQ3VPMkpVaTU0Y0ZudHR5K1NXVy9ZOXd2TzNvaGw1YlJXZ3dyNjZDVEt1ZklUVlFWVTRPeG9YTG1aVGp4WEdNbTM2VDIwekQ5dE94YnQvbUgrSE1uU1pYeHZnZHdOT1duVkZhZXVDbkZXb0Q4aVMzZ3JzaVdqM0YxZXpaZlBrTjc1UGdMSlgvTDhCQ1lhNXhVRXJZdms0MlZaQy9jNXltd0IrQmVpayt6TGpyR3BCUFh1a2R3MXovVTlqUEFDZEM4UmkrdUdVNWRHOG5QR0laYjg5TTBaY2grOWtXUU1xMjNpQUFlN3BUT3lUMDRFb0wvUDZIYmtDeWhRMlF2MjBPMm5QbUZ2SnAzTVArdk0yV1piT1V1NWdNSjBYMUZ0NkVqUUtmbDNVNVZGdkJvRW56bTk2RWNVS1IwTkpQaVV0WjRkVmxUSnNleC9lTXRjazFXSWUrSStRQ1hwUHM0akRGSXNDM1FhRWY5cFhiWW1YQ2Nvcy9tWTlGbjhCc0s5MUs0S3NMY2Z3TnRNMkZjNkIvQWlsanNmNmp5UGpGNlZoSEtmaEQycmhGSW4vNndmYzNPZHdhdTlxNGFTRWxkenhUaDVoZnhoajVadE0zSkhmRDdETVhmbTJZZU4rckljOVpkMVVkcU1OZ2FndVFhWG8zK1VBaTFVeVNVbDVXdzhzbXhUdW9wTmhIK045QVByTHg5bGdiSWV5ZDFPRzJ2cnNlSjFSMzNzYjMzMlZqVDFibElCcE5rdjFLbU9TbGZxRWhOL2MvanBOSnlBSzF0bmdEL1ExT215MEpmU0Zha0t3c2ZGVHpCZFQ2VlJ6NkxvaUxlRU1aUE9pb2FRbnFVMHUvVWU0b3VBTnYxMmZkcTQ4SFVXc2VLaldDeHRYcDM2TnR1L3dZWFl0eGJ5alI4cWY0aU51QURESjNmblNOekN4MWo1algrYWNJTHM5NHp4cWVMVk9yODN0MTN6TjdDTi8zU2ZyMFA5cTdhUlVWQTUrZ2V1aENzYmtkUmNrOHE1NUM2THJDZC9xVnovS1hyZ0xHaHVRSnNCcU5udmNDWE9qMm5CZXdwWWRBVHc1cnZYVDlWVTV0enVqVmcwZE83WitJaktLNzFkOGxJYURkVzJ4LzROSDVMUDdqd1UzZHNITUxvTGw0Uzh5QnRJaENmUTNrNWJUZkVOMnF0SWw3S3I2ZDBsTmJkYjlWZ25OVDNqZUFiZlk5NTBxdlFCcjFmcEdqdVpmWndhZjlHckcwY0c2VXZ1MzdMMk1ZQnRqdGVhQmVYNDFIK3A5VDUrWTdmZGUrVXp2SDVRc29IKy9QeGlScGM0ckx6VDJXWnJCbitvbnoxbWd5bmJSRmxtcXZLbW9uZFFyM1ZHRDk5Tm1iMThyaHZJMDhodnhUaEJCMW5WcXJmUEJ1bnduRWsvby83VjdkKysxdmRweG9XTUwwc2pnUDhxZWdiNjFldHYrRTRDMzBLNVNTL0ZiTDBmejRlajN4SmxFTjQwZ1ZwYmNsNzdBc3ZPcVFBOTRVeWovWlBhZG1HYkdwRTcydE43dmNiNU5wQjdicStOb0Z4M3BmdXNhbE16RytmODkxV1dTYVJ5S2ZHVE5xYlZoNjluZkVENnpiM2Y1NVAydlg0RjczT0YvSG91MGdaNzllM3VXc3FmTjlVaFB2TjdaZUJvUXVkZzdKY04vbnRiVjN1K0hJd3lGNit0dllHeHNFNmpmR0FWSlg3SFZYZWY3SGwvdE5KWFZ1MW9Tb2xHMmZaR2dTMjhPNWtEUERQeDdFSysvdmxjRkUyQmNzdi9mNlhyZ3Jsa1ozWFkzZzFmQUQ2NUlFOHFQRk5QZi9RL0Y1aEI1djUxQ29QVDhEUzNRRWZ0bTliRjYxSHoyZjc2OEVmM3NiNnhnN1RLeWRLZzFvUE1QN0ROM0U4OVdHUGp2RE9NYnA5WHhUbWtTN3YxK0prUlBYdHVNL0VHM2dVS3plRFFTNEtybThHc0gvWjFwemNPYkQvVW5sNm9leTNKUHM1K04yZTNNTWVPa2EzbjloTFhLa3YzNk1lVzVPUmEvYm12c2FQdG9iM3pybjFCbVhmRG5KVUZKN2xIMmFtTU00QndoQWk0REhrUUpkTitraDYwWmR1MlpYNjhPUk8yU2VQdkgra3I5M1FtM1dsVEpXbkNWQTJkRCt5YWVWWTJhZW5OcXF0NGQxUVUrNmRXY2pVSUdaSEFwaEFvVCtCalRiYkpPR0xha2VMNDV2OENKN2F1RjNXQXRHVlBvYjlyY1VQSXhpTXZQRVBrSG1Wb1llT2NwYkh4RzZwbzlWbGI3RnBXeGNlbk9VUkdFay9MTEF1c3pmeTFieGZyMnVzSERGRFI5amZPYVhpUDlydkkxZmxmcWd0aDJzTkdzTE1NZlRhYVNVcUNGM3J6NGFPaWJ0UVNTd1YyTmNoMGRIcGlVZ1QvRkRrRndFMGF2a1Jjb0JxdURtajkxcDl2ekoyWDk3NVpqNUtMZGlHWU9xTHdnMWVpK2hNQlMzVzVIMTFEOWcrSXZBVUVUcWFldzdNN1BGMkJnKzQxd1l3UGhaVE02Y05EblFrbjRVREh4c094ckhCRHlPd0ppTmNCTURwZVdhdnM2bFM5RXlEUlFDcTdHZWlNTWlNeVJyQWtzMWtjbHdUSzczZW5WZXVxNGJ6R2o2Tzlib2dMU2RLNXdQMjkxZ2p2cXEwYk1BOUFhdDhXNDZENUI1dVMrRWE4T2luNWhxQ0QrVVJOczRjVGRGODhFeno0RW1hWEVNOUtETWpaMnFlSWYwYjhyaXRkaDFIVjRCY3MxeGQ3aDhzbnBWbnhUSHNDYVd3S3UwbElHN0hVN0RmNzc3Z01XZkFFUU04cGFRL1U2ZE55clhjM0RpRzdCK2dJU0RmTzBadjFKN0JmYkY4QzhqbjVlaEpGM3hBVjIyait5RVJKMWFreS9OSUJFbzFsQTZhY2dmZ3pzVHhmS01yb3gya0c5UmlnOGgvUjhVdEtEVGN1MDBVL0RiZDk3VGFhb0xsWmJKWCtJZzVLd3VxY3IwOFZjbTJjeWhrTzI0M0F2UUNNQUJkTmRqNzJrM3EyOHVoaDVOc1hpR2JxWE14MVdJWktGZjQ4dGh4dlgvVDBFSHlkcENUWHBERitRN1NBN0lNV01ZbEg4S2o2b1crT2Q1WGR1M2NvdE9iNWRyNEtUYTR4YmpPczR0SHBOUG12c1hYY015Y284RDkwQ280UDlMN2tkSjFoRWFyT3ExeWxKcUdDOEd4UkRxNkFRYm0zYUoxQ2R4RGVBWWlRcnEwWDU1RFdBNDlsQ0Rlb3o2NFZDOVJkS0p1VGRrRy9ZYWlFa2JtVXIySVhOZHNRenFwNHE2QTYzWTVqTEJNalZUbHpwbWkrbDE2dm1PdEc1cjJxK3hYQy9jTjlzcXR5c0JDSjFMR0ora25CR0NIK3VVaGtFSk5jZWZ3UkNJL3pFUitrWkh6R0ZCKzREcGh3UCtmbDhScHE4Z01SbjVRY01LNmRncld4cFkzaUorbWxkWTB4YWxWdUNjSVYvQ2N3L0xZZkJXWlhwVm5wSzhyMzZmNlpVMFBzN0xJaWRZSENBZXdqUVZOUC8wQ04zUWZwNkkvNnhFYVFQUmE5QkVyKzQ0ZVdjdFVZRnFISENpYXB2a0EyQkhzZTQwMHpZeUw3QTRrTnlIZWIvRzRwSmZ0TWI0NDE4YWtUaE5YV3pxVWRlSEtIWFhtcWszNnlibkdaQlNwWDI1dVQ1N3pxcDhyS2xvL3dSNkJoWjlSNmlCZ1ErcHl2NnZLKzFqRDU0cG0vTWl6bEh2VTZ3enBNdVk1MUVOZEtkRUszNkhhTy9JK2c3cFlHR2RxOTZHVVNjdUN2N1ltc0JraGJleDl3eXZwWVA1MEIyUjZEbXc5KzZZRFQ2cUt3Z2dsd1R1ZER3cmZOMmJMdnZYSWQ4eFpNQ1QwSHhQK01idXVlL2YwMERWN1VscmxWNDNtejlxejhrd0k3amRYbk84UytXbFBWYVladHUzV3BKMEVvblhZQWdHZXA2SE9rbEp0R3BpelhldFpVTFllUXFlNm9XeEtpMVBzd3pQYStSRCtIOWJhK1RoSUx1RngyUjZXMVRNcWpDUGMxRGJEemtmTjhxY2NmNk1wL3VGSW14eXEvVkNOUDQ2Y2dTcDcvSlU0cGsrak41eHZvbjJERyt5NzdKcnhndXo5c3FEdHFNMzYzSm1xOHV6WHlYTlZoWjJFMnhiQmpnT2xUa01KQm40Nk1pYVdheXVrRDUyVUc4RTRCM1lWa3VraWtVUHJ5amxOWnlvUTMza3gwNVIxM0l5ckV5MkpLRmtHZEE0RlcyR2ZJYnNqWWxydWlQeGlveW5RcjBEN2h1eEM3TlBjMCtNMEYwcno0aGJ3a2Q2VityZkFMeTNrWkgyTlRUVGMxSHFuVWE5UlBhU3Q3amczVUVDUXNRV201WGtneWk5bWRHZHBLOERld0ZBL1lGOXhpczdMb1g3blZLSG4wTE1DMzdkUUVXWFY5cUJzbzlKM05PVHhEdUFFMkVMMUdBTzJBM2dDd3pvdWJaQVMvcytvUi9PVENubTIvUDBXbnkwa2RDVHlzUERkdndWNGdYWVZoTC9raXdrNTN5eEIvbE83Z3hUd3ZzV3ZtM3R6MW54SVlzUERtTW02N0MxSytneXp1aG5JbXVMTThiSjJscmFRdlorZ1QvaFF0dUtEZmQraGIxZ1VEWjloOHpBZEEzREFEdDh6Y25iRTdtYThNOGRGMlVNbTNtQVBIRXFVeFFGM3UvWnRkUG90dHZpZFkzWmhaMndYZTcrdUpneDJGdkEraXQ0SDk0NGhETEJuQ0R5eFVhNEJxZFNURGdCNmF3TExWOWd1NlVVUEdzVEJWUStpYkZySVdHVTE3VXRaNHQwNzJJRVhSYnRNeGdJZU9VeXAvREpacXp6OUxSdHBhSWgwVkhZUFcvbktEWXBVQWc5QXVIRVdOLzB2b29CVGdneHNKenZhTXMwbFVab0NlNWlGRjYrNXVyeHp4QkI2MlVqN2ozZGVJWDNHTzY5bzhrUWF3QW5hMXZSR0l6T3d0dUxOL0diYXU0TW5ZS2s5ODQ3ZHFEQ2RRTXNBUlM0cjFpWjlJNFVZbGlmOFJHOUVlc2djTkdVQkxPRVFkbjJ0N0N1bGdjRDNZQjVQNUJmSVNxMDB2U1N3ZzNXcE1xVE5UQlFHcWE0czJ0V0dYUm81Z1pwakNTZU1EMFZKVlk3N21DaUxDRmxDYktTRmlveEZxaklIR3FuQXdWa2xHUjVMUDVYbW4yaHQ3UEdCc3J6bllacW84bnhESW9HM1dMT1gzWnRKQ25QbzNUSmRtY1Z2b3JlT2owYS9xamRlMU1xTnl2S2JMOVZJYXJWOHcyc3VmV0Z4Y0VaNWpIZGVXZEs1dURvUzVhM3Q0ZXhvcDEveUhOUE1NeDEwc2R4eVNUUFdJZ0ozUTNVMXJucWlkUThMamxYdDVzTDJ6R24ybk82VjBhNDROVDQ4MlltaGxDYzF5NnFoQTBNZDVxWStRbldMWnNKMFBTYVJtWW9uVHNrSWZybzF2QTd1M2ZPUW1oUFlxZHk3cFN4R0RDTWJlU09ueWs5M3JzRGorbUNPbmRIZHgycHYvVjY4R2VTbTRMcEcyVG1pMkUrWXNUaVUzbVpwWmFKby9Jd2ZybkVKQTdJeU1iMlVOMldVbVluQ29xUThBZkx0c1pzMUVKOWFzU1U0WjBUUWdQWEJOaW91OGNKR1NCbFBab0pMWUord2gzVjhyMGxKN3hITDlaemJRNW9hU3pZMERxeXZ3NUU3elRqQ1hTRGUwMTFSeXNnNHVyMmp5WDdBM3pWNlFSQVBaYk5vY2lzRXRsQ3BhRkRoV2FKYlRYU1o5TTlpTFBtS2xkMG5Pb2UxK3ZtMkk0YkRCT25mNkgwTmhpOXhoVzg3Z3hueTlxSEZTM25jU2RtNWgveTl0S1VlbGZiMjF0czVxRFRaOUdpdnJ0NGZyOFJwMVp0QXZGektPb3hycXR2K3NhZ1VPNjdWOWRzNlgxcjN4SktudXZhWGxqd2JlWUl5K2JhUUs0dnllRjNGNG0vNFpsMmpoeVp2RzZ3Qk44K2x2VTZOOURJN3Z0ZTFwcnBsZG9XNlVRaDJvb2Myc0t0MkhRZEhrNEJOdVFYMjRuMW5MaFBhc29Gbkp2ZDllT01GeWg3QmJNa243SEZCMm9KZFVhUUE4S2dsZkNDOFVkalZWYThaNnNTZVNHemlERVdySDV6YmttL2pJb1BKanh3eEdEcTNrMFd1eTIzVVFRZllrOENlN1Q0NDZuanZpTUxJVklSaExBcERUK1hYTWRhMVJSTmtWRTRkdmNkWnhFZ1h4b2ZTYzU1Q092N2tpVmdmMStGdHpxcjZHZkRvZFBuZWdYUUNmWUFSTHNrYStyTW5aMmQraVdBbURXY2FQWVE3OFAzWU0yRGZPQ0JqM2EybEFEb2RkTlJnN3hQWkJUdjI5R0NsUW9mY0hGU1VXQWpGRFVJN3NrWVk3WHFLSUY3eG5wUTNaajNMYTdpVFR5K0JuYjhzWVJ3YjRaMGplanZVdVl1NTJZZmRsNWtIL3h2ajk4NktMSnlDNVhuUE1ySFQxQXVkNUlScmlaS2dTQjBQTTdheEVFNGFDdTRXWGVBMWRhMmNWZXZseFM4N1hOd3hieHU5cVk5YUVUNmdnTVlFWFZhRys3VWV2V2lMbXB1OUhLVklFTURBVHdKRnBlSzJjUktBY2xVYWtod29NUWNEUm1KQUZYc2NNV09xQ1hjY01NR0pCTnlQR3N6TlQxRy9mNjlNUURZbDNCdlp3UU5rMmVrQWsxNE5IaHhOY1YyMXQwanM1Y2dVWWVCZE1rWEVJcVlZb0twamhSY1QyT3lNc010U3hJRTBxRzdlV2JWRWV6M3hoMzhEc0RJOWplM0p2U1A2cVVVWGNaQXhwZ0t1UW9XSkR0cEV4bmc0aVMrcU9BR1ljakJKdThBbkNLdVh0eHpIajdwRWx3RmhOK2dNUERRSGlYRDdSMEpMY1dFYW9rUW1ZK294MzBBOGpIT05UbXFqcXI1STlPZ1FnK2libmNUWHhtMlAwTnhVQUNKMml2dWtpeGlmN2NZNWlyYXdhRDFlN1VKS0VrcGdrd04wNDZvK1RCQW8wN0MrTCt6ZU0vUEFobXVkWHVrcU5zNkRuNXRnYmE0Wm1JMXJZSkljTlRqTHZzOEluNDM4MHJ4dlRiU01jVmJRYUdNUzh6NURSVTNEU08yT1UwM2VQNm5LM0MrQ3lQeW9ZNFNBSm1GQU1yTGtmbXlXdEJBZnVjL0RhUTQ2bms2MFU1ZGNGbFdiUjRLV0ViNk1raTUySWhXbHppeEVNaGZBYTFhU3hHVUY2REREU1lGNmtocUhvc2lGc3BvMzlLZ2lIMDliRG5FektlQ0tQMlNmUG81Z3Uyc3dOcGpENmdKemR4aVY5d0QwTVgydjR6K0lqNkpLK1JnKzZrSHBZczd6NVFoVHNFYldjMXhlRUJkRjcwcDlvQnN4UHBzQzZyV0xRTFhpd2s4Mi9GZkZPVEN2c0huU01ZSTBnK0U5N0xwaTNPOEJUd05UR0xxWTNybEI4T3JsaXRTbFVIVGpzSEJkMGJVTXo1WjBXclFzaDNCNEtFU3dpR2paUnVpU3FYajJZTmpXblNsOTZ6WmZPRENaaVZvbGV5cmJkSzh2anFYbEYzUnBMLzE5dGJERE41ZmxYb2plemJkcWlMV0M0L2VNT1I5SUFUUkI4NUVKdmxWNDhXZHhBbHNtdTRZM0FtdHYyeVRCOGh5Tm5FajQwS2VoVCtDWG92czVTZllINVNXdUxrbjBrTk1MUmVpd1VtUllKdkNYZENIZ01WMkZDbGdCUFlsZW40ek42S2xiQVRZM2ZWZnkyZEJETHRVUWhucW9Tbk5ISGZlcERnenY0Q2tHRlo1T1FPM3VWWFJKNi8xeVNVeCttQUx3Z0VsTTAyOGxMRjNJdTZLbE50d0wraUpzUW9OaWhrL3BQN3NHNnIwS2pSNC9rVUd2UlF4dUhIeUo0c0dDdHZINElJN252dHFiK2t3NDgyUXlFSi9hOEk3dklWVllDOE9jTTJobjRwTmszakFpQmJUa1hoSDJGTWJRMHlaU1RrN1FWazRRT0dMUWNZMVFjbzB4T2lVSFQ2V3pqUks5K21WN1ZHZzR2S3ZhdXV0aVRjZ21KL2ZDL0ZVMGlrK2JyQjJSeUJodkdNR21nWXJqVENmNFJHdCtZbjg5RjRWMGVudDRndVIyV1pGRktOUUNYVUpOa0RKN0tmNWx0SW02aWkzZ3BYTXdUSXBrRitCdjJOeldwdkhIbm1ScG9OTWtiVGl0MHJ0OStwRE1PdTNOclpLMEh5dHIwd0svcXkxSFQyWXdLSFJMTlRIOFo5WkgwOW9aNjF0YkN1NXE1alh1azZueFNhVHdmZkRmK0hNbmpReGxidDJpZEIvRGg5Uzh3UDEvMHVIRm9jTzkvdkZ1Wi95RisyY0pmcXBKOGRZSWF2dUhpcEhEUld6SWtnNVRzOTdRazZURlI1ZzZ4R3R1bEpmTDFMVHlRWk5PaEx3cVR1QjhEcms2NE5saWVIaGFaMWZDVk9WeGZIcFY1QmZFam8rZnNVMHlReDVubGp4T0hxQi93QmE5bDEwTFJNS254MjNsMHVmQ1JlRk1FY09MWmMrSm92aVhIQTQ0R3crc2JUeHlzUi9xUWQ4QzJjUWtoWERTWDNpbThKL0EwK0N6bm11VGtYQlRhUytLM2p1bUdKK1NuOW01ZGhwS1k5eWhjQmwxV3VxbC90QXNqeHhTNEc1MVlTa0NsUjVHVjJPWStjaFQ1Zm1HcEZRQVB4amQxRGU4SFpvZjZvMTVHemY5TGU1SlJESWJGMmlnK3hFcnBRcTFsRzZCN3dyL1lucXA2RXhmZXJpSEY1RVNYYk51OUJYb3RCT3hVVkhhaVh4SGFLMHNVQ245Q2lhOTJURkNWUFJkeXM2Q1pzNG84cVg4RWx5QVErdkoyb2sxcitrd0RuV1N6anZqOEF6bGI4RUNUUm1tOEdzTmpDdHBNV0R2VTZmZFdIbnl2Qy81UzBQWUU3Y0xQUjcxdkpsdmpWRHp6WEJ4RUcrS0syRkRNeDg5VU5kT0FNaFFmeUJCV3RldmwxaHM2YXQ1Y1pJRUZnbzBKSXd6OFdhNkJSU3RLVzViay9zSGhJMVJwQ29hdkJKYlYrN1E5Y0RMeXBHNDR0cUh4aU54eFMybTdIRXhHS2trejVqTGhjaTEwUlhyODRWSE00YlZrdVhxc1lQdHJUZDZBTnhvOWhhdU5RR1VNVjVyQUUrd0ZIaThObVEvQTVMUERNYW9iRTBZZ3gxR1VXTW9KZEExeUJKT3BuM0JyZDhyeDA0WXlhcDJCeG1ndEZJemsrSVVxbFFPRjFQTUt1WFV5S0pHMTM5cjZEZ1ZnaHR3QnA1YkpFVUdLSUJQSFNPQlk4WU5VVGZtMkJzK1FrZ3NYc25zU2prczF5dkw0Q2FscDFjY2hZdEZ2bDljMzM4czJrb2tEOUZBS0RuaFo2VmtPUkpadzhsSjluaFYyY01HUFN1TFdzUUE3UjJRQ00wNGJJZ2lVMGxlbE15Q2tSSlBsUmVwTGtNTmhXRllsOCtJeHZjNnJpWjBZbUJwb0hHa3d5MjhjUkllcDNMTmNPMVFQUytMN3pWNUVjTmplZmliYW5rcmZDNE1jbFFzVS9iRmJJcmluNWxZYlRwYTFJUnY1a2hQVVdxTWNTRHlMaXBzb2VZczlwWjNnYlhrby9MTldoSzJMR1Jvb2syZUpNVjNEb3B5cnVObk5YaE5hNzZqZUtxZzQ5b1JRcnBNL2VSeFNCeVJaa3RpMmZMTUwxMjFzWWp0aE14aXJjZWEzRUpKK05xUlh2YllHSkw3OWVRME9hNjdMcUx6ZEhIWkF5NGNQR3Foc21YL1ovSW9jMnpsK2FNdkpjMmFnZVZqYXh1WDB0ZHhTNVhUUDBPN1paR0UzcFg2VlF1bjZVaFhwWno2K0xHVWlzeGtDcnpLZGNCNThiRThZdFdqTEF1NTNaWmZwSm95RFRVWjBEdDlPMjBwSzhwM0Mydlowd1EvMEFJSlhzZFRaalJIVzZOUzhnc0xNS3RYeFpTZXAwZjJsMXphVm8rOE4yVXhxdktBeHRuOHMxWWNUNEc4bnRlT0JkZkhyRjdyWHhUR05YaGsrTWhOdmZRZGxlVFg2YVZLbTRYOG9vNW9ZbmhKMFVkaGg5QUZJN2Zla2FPWWplL0RQY1JGV1d4Umd4aW14RVlaaUFXdWdGNENsdWhDTUlOQmlyK3I0cDI2OEJOZFF3TGxIM09UYnlIaktMcW1MdkFzTHUzRWZOMXczTFNLUXhnTmdCa3BlcHlHSTF5bGZvbWZPMUxPeW1pMk9BeDRNdFNscFJSdFBHOU5venNwUWowMDg4cEZkbUkrSXBmaU9Gb3d5TVZKN0dwTGk5eEhqMllNNW4zeFpyNWNUTzR5OUh6azI4Q1hSZDFWSFh4SUt6SDRZVHBUd1BOTytSMzJHK0JkK0lMckc4dDN0d1hrcU55djRSQWIrdmJrUlhyZTBHbm9PRndjYWxKNzYvb0JPRHd2ZitSNlNYVDVYc01GWGNmR284cENxWkxQZ2hPcU1IN3lSbVdaSkN6eitJcHVGOEYzZ3B4NVVZaVowN2Vsdk4xMmREOTI0UTBoZUxmeFRSdVZlei9JTjYyamQxSU0vWjJlSjgvZUdYRjZmdVkraUtiMzhiVVFQMzVjdEFJOTlCN3RKRzFkdHk0dkwxZmh2M05MZUN2RU5ZZXVhWG5iY052dktpd2h1dWJnejNxV3V0SEdPMERNWGEwL0pBaXNWYmoyUXV1YTQvRjlJWkZ2cjBKeW44YjFLdVE0QU84MUI1Z0R6WGU1c1hVTFBDanZxVW5naXh6bjJuNXdsYmh2eVYwV2wzSGtlMloremExdE8wYXY0SnRzd0gvaVRmUUVnRWp5MEx5TVlqUVE5M21UaGZZdjZPWVFkSmtJK3NjcTNHUytqV2E2NVBUWUUrRGRLdGZjcjZzbURLNWFYOUdFQkJicXpUUXBubTd0alFHZStGNlNYbkE3UFRYZHIwMHpOQTVYM3VqeW90R290VGNNcXNjeFBpRnpldFQvR1ZvWWVTR2cvLysxSkJINTlzSitoSE1SRko5WUkzaXRnZHlQTGlqSkRMZ1JtT2pRcDB2bUxpTzBCUFQ5aXIzV2FOVXFIMEl5d1c5QUVnVVAvNFZiZUE0Zkk1bEtIalZDK0grVHllczNNejNENzMvelJ1dzJYbXJYOWdFOS9MdDM0ZDg1M3JmMU1JdTUwTGF0aEV0ZE83RVJHamt2NU95dHZjazVTbE55UUUxZS9YVkN6N0hUQ3k2TExUMjFMN2dZN05jRlowRlkvMExKYW01c0hRNzRMeWFFTTZYcC8wN0cvS09pOXFpTUpjdjh2eTFsejl6VC80VTgvcGR2S0Y3ajM3eWY3RzNrN0thV3o1cU1jN0t0WC9CYmpYdUt3S1UzN2lpa1NXeWI4RXV3SmRjY3VtME8vSnUrdnc1cXJJWUw3RmF0aTlXeEsreXdPb3YxalI3WXFiMGhCSFBKZlVkQVlqUDNndHZZM3pKdlkxdlhYTHJKN0IrVjEwb0Q5cmszYTE3WGN4K1l4OStLc2pUTzBock1PMzBUZXFGendaMi9ZUmNjdTJGaW1LUjZhTm9YM0ZNU2haLzExTDNtL3VPcVFDN0ZZVmZZbWxpdGlvRlhLekEwaHVJL0lLUk9ST2EvNW41SDRINy9mc205L1lsYjJLRmxieEl1Q20zT2REM2Y0bUo3ZzlGK3hRMUR6dDVzb2czbjJodWJTOUlvVGpqZDk4dHRTU0tnU0Qzd3hUN2xQRENPbjNQZnNpaTFMVTRQTFM3V2s4UzJ1Q2k4NG41NisrTkhPZmNyaEZqdStoZnVxdHovSy93cjg2WWQ2b1p2VzdkMkR0Nk9OMTZZa3MrdnFuZU1jcXZXVy96K3FsVU1RdzFXM21zSkJuUHNsSHNOL3FCaHFORUlFSENtYVNjSnZwcDAxZUorNTdEZnpWbWVtYjdoVnRTRm1kVEVZRXJ2a1F1amxIc050bGhNdUZVcjBPTlZpNGJrRGZNK3h6M3Fucyt0V3FscmM3WDdQN2tnUzFJdXNWTU84aFFEMXhXMXVEVGk5SkNMb0FTckFHU0hGdlB2alI0Nk52ZnFFYkF4UUFxd0tia1ZkYy9ucXNXdDhCV2dsYUc0K3VvUzN6UHRWWXQ3YlhrT0dSU09TQys0dW1LODV0ZHdjeCtyK0tiV2RmV1BCR0hBc0RrZGpndFFDV2VwamxsZEpvY1hlZ0t1R2xSa2RZQ1VxU1dtRzZBcFc5elZHL0QvMVk5ZXZoZ3pDbFBkQ3hIM2hGRjRhUWR4bW5Ob251VG9DcHZXV1AybCt1OVhzWjZtOWlaTXdFNWJrTGFaalQ2SkVpZ3dBRVVCMnZMQ3JlNTdnTVhoZ01DRURnSENVaWdzdklRTG8xSXdBM29NZ05YTGVTbW5PN29YSm1sVkpHQTZMQUQ4OGVQN2QrN1Zmd05BQVpZV3RtUHY3K0FZVjl5cUJTbngrM2RtZ1F5a1F5N3dralNQZ2ZpSjAwc3ZCTnllY0RxV2Mya1VYWEE3MXpOZGJtTS9ab21kY0Y1NnhTM1hYaHdEK3g5d0g1SnpuQmxsdm9XdGRjNUxFNDYwL3FqS3RCS1RDTHRtMnNCb3RLakJnclN5aDBUaWtTMmlKZUNxaGN5ZUZwWmJSQ2tBTWl2VlFvT0VxckZ0dE9GZTI5OEtTUXI4SFc2Rnc0S3IxaHRNOVBVMzZNdHM0WHVoWFVKY2dOZkE0bWdyZ2VpaUVWV3FOZkJqSFdtblNmb1VjcWxKS3ZpRk13SE53ODVkZVF2dlBxTW1LSFQ3dW1IN1RaZ20rR0lEcFBVTmdQaDE5UVJzSzQwUlBESEFMSkE5cnA1Z2lNbkFHeHZlWjIwVnQyTW5UZGlHTjJVaklnSW1TKzJGUm5iekh1dTg5Z29qQjNBakdmUVhEdTR6ellJVlhxUkVhUEVWeGRFSlFXbmp5dEdVR096R2dmOG9VVFJ4M0RuMFFEUkIwMzZCdjc5QmdBSko3b1hId0g1RnNTaWhxM001dURJUVZDa3NiWExJem02MFRrN2JMOFhZMENlQi90Z0xuQTN3ZnJQOWlwNHh6Z2Nsb0wrNHhPWWtBcGpTS2dDbkY1eVJwVGhlbzNQbDcwQUcyLzRqTFg2SlZ3UG82OHJEMDVOZHZFU0VEUVNlazNLdmZUc2tlL2ErOTRaN3ZTbUovYmRmaDVmYWYzLzlmYlc2K3ZYeTZ1dnZsNnZWMVcvTUJpZXUzdTIvVDdLQVpndTdZQVg2UjJyejBab0pJcmxWQzV2blFMWGpyU1N2RnM0VytEL3lCZkZ2bjE4cVZrM2s1WnByaFZ3VjJyc3FmK2M0ZUhrL0dob08rRHV5NWFsMWxGOVRaa1BqQ0RYbXhpT3U3VHpoZnVmU2FKcEVZZVBJTExFMkRvNi9Kc2c3QldkcHk2RDRXdk9BeUJRcWpOeWFHWFFTWUhKZ3V6NDAvUXNRV2xCTHdnbVBxMTR3bDcwSjlRM1E5a0FHRW1YUGlBL0tLSGpUdVA2S1diVzI4d3Z1RmVINjYxK0syZkZQU2NQSDhDdnV4NDhDUTYrZjk3NEFTYThCVE1WY0ROaW5JRDFQcGx2Mm94ZXlQRlJSM1BqYStzS1hhZklDWG0waTM2YThuV2dYd21BRnQyclpscGRHK085Yno5NmgzeHYwR3VzVllMZnVUZTBudEhkb3hqZFlqQlF3L2dKVWhxbW41Uyt2WTg5Y3N4OXhxMWFXRVBBS0d2MGQwUmpBcVJrRnNZNnN2TE8wWmVIWkZMT1crMEhINzdqdlRVbGRqUGhyMmtZR1Zrb1ljWGk0czFUMTN4d0Fvd0orbE5EOFh4c0UrK3RpWUl4NGZlN2xxdlI4N24waUNvKytoMkZBY2NlUUZjT1VMN3BxWFpkaFpZQThZUEZ1NEs5dW1zYko5ZHUzNjh5d042RU5pQUNMbXF0a2E2NWFsYWtneHRtWjZoSWNzajh0a1RBaDR5ZU1aSWZXYkVXeVgzSjZIUHVlaWZqbWd2dXArbmhqeDFFQzVJb0hOc2l4MCtvTGZ1UTBQN0QzdG5uQm9kUk9IWEFnckJyaEpsTHNoWUEzQU1DK1VBV2s2UjJVNXpyOURtQ2owMi9vSnZqTDI3OEVsUVJkUUo0M29vc0kraHE2QUVmWFVkUzY0RmF0T2lEdzUzSjZ4Tm5IbzY4U01HbUJGT091U3I1Qk1RazM4cTJFMitnN1NoNWplWDhCRlUrU1Joc2I1akdoQ29OWnpDc29ZaXBSaVVKZkZsWktxMWtqSWdzQlJuS0JMMFJlYjlKOHdIaFp3MmhFR1d4ZHRhTHdFZ1ZKTHVOczQ5Z05Tck9NcUlFUjRGU0ZpVk9HRGhvK3E4WFVxRGlndmRmTjFNKzUxUXFQdFZxMWdMRVAvb3VHWElHTmNhS1UrOGZWaC9ZM2JLR2crWnNtYTNKam9Za1BnTGNMdUgvOTJyakNWMTVxQjlENGVOeEVBVEpUNFJmSGtWRUxucUl4c0RvL3ZuS2RteTQvelRsVUJIQjhmVWM4ODJManZRczBJYlFLRWZSTk8vQkszemhGWEd2Vml2WFVCZFlOQmRpdi83QytGck43d0d5QkZFc1cxRGdxUTAwNFB3Z1ppd1Q0S0srcFlMZ2NPazRicDNGRXNsWFVzSGxvWHU2ODBJcDJUY09pSjg4T1dZY0dnWHZ5dzBhOE4vL3FQWmJZWitJa3J5QmZjNjlOUGJCOVUwOFFyM0svYzFtWWVpbXdEMTlub2ZlTnBacEdJdjZEWVpSU2hKRElkM01TNEZpWUhGSUI2Mmxma2JBeGZ2aHNSb0FpKzM4a0piV0QvUVJqdWR6VkR0aWhyN0diZG1UWUY2NjNNWC9DSFV2cGtIVSt4N1ZVWGdhQ2ZuVEhFSDlDaHhtTmZUUkJBY3p2Sys3VkZjd1RIQmNjNERXZ01iSndIVWE3a0VOcGtFSnFZRVMrK1hOQnR3SjdETHV5STFGc1ZKQUpLMWNRTEtVRXdRaUF6d0hockZyY2IvLzE2NzlkL3Y5Zi8vbnFOK2dOaGluVUlucHBJT1RjdzJJR1ZFSDVUVzBqN1cvbDBQLzJFNUVPTmRSZGM4T05FM0g4eHlKWUJiVEt2LzBFL3Z6L3VDeUIyNHJTTmpncmRXcHJuMFZjSVZtT29xMGdvUVRIL3REV0E0bU1YVnJvS0VLVUFEcXQ2OVhuOXdDNysyUXJydkNJdEdCLzdZV1d2UzlSU0wzQ2JOU2xmbmxvWHc2dWZ2cjZFNzFkditraE4vd3NjdkF6cUxSYnE5WnZmeHBRc3VEamNKWnZNR0FPTDdXZnZvSS9FYmdWYUFGeGdRKzVKRE5kVGsrNHBXMXU3RlA1MWFhd0JkRTJmMkpyRWZRQUg2WnJXNW1QN0NjcjIrQ3NETENxdk1EV29oQTlDZlF3MC8wbE1MbmhLaWg3RnY1UXlmV2FxS28wcWRQTUt3UTlOQkNiSk5KZnVGVmtxbU43OVJyYTU3OWJkcGkvcVd3U2VBQ0lDVHo3QTZLbkNtS0o1Sk5nc3EreDFMOWE3WDc2ejR1M1gvLzVtdnNuOWE4MzM5LzlZR0YvOUxZMloyNGlMSnVUdndEOGtpeE9ncysreG1CNnRiTCsrWHExdWdML2ZmT2Z2N3BCOHZWTlRlcVM3d3ZtNkxpOWR2QVh3RjlTTWdNL2l0Z3laUDd3aFFkcURDMnB2Z24vWEsxMmIrdnFBZ3pCSGFMUWhqN2k4OHJlaUdBS0JRUEFzQlpLaWhFQWpxbmhxL0lieXBRSHc5cDZlS1pSVUN2WE9KK25qeG9SWjlSd1BMZXl4dklNdEpObERjTVI2L1JJZVFZbTBMcTlmRFlsdlNwSWlTcWxvQ3lMTTR3S2lFektrbWhDNC9QMjB0dWZPR1Q5N2x3OUxRd0tXRzZZY0ladXJybWRsN3FjenFYUjJnNHZ3SHdvemdpakpkd08xeUdFT1RUaTRIZFZiNTlKc3hlOFRYSEpHWHh6bk40dXVGZEk2Z05Qc2RnWWxGNkQ0V1NpRXdyL0pRdHBTUERHUHBjMUpnUUpJK0hsS3Y2NDJqcnFUU1MyRDh0Wm1BQVBsYlNLTmh6Rk9BVmp2dHdvcnRUYURlUDRNeWtpdVNtc3hvVFROelpuN3dFd1hvckw2M1JZYmFOYlVaemFGaWs5NGZ3SVZhd2tYTHl4dDE2VUpad2RwaHZQVG1wVktXVWRRejBSWHMxeE16bFNrbzJIV1ZLNElYU3F0TERwSUsrUWx4dHIyVXE4VXhrRG1BNzh4emRVS1pSeU92ZHh2dVJnVVFXZ1JUTDNxVm9tN09QajhWYmtLQnhqdzZNcDRWekFWQ2V2ckZZdE1ER3BwT0Flb3czaHgvOUlPT0Fha1p6QXlUS2pWOUF4YjZyMW9ZVlRHWGZENG9uNmhkNlNJdUpXSlBMUitCVVJVam9pdWdWejVsSGdwWUEyQ3JxMVVPd1NDVkE5S1V3aWVNb2hkYUdvckpKSnRjQUJ6a3l4MkFMN0pMTHJwVGFTN0RYanNKUTh4NzRlK2JxNXhub0JHYk92TVU1S2IrVW55bWRCLzN6ejVvd0NScXdIMFR3TEhFRWkvNTZ6a2dLSVU3bUlCeFdTbzJHTjlZZjBFazdqNXprRU5BczlaZ09JTDE1RjdSWEpiRDdqWEZhS1JZRE1HNU9vSkUxNlRFNm8rSnJPdU5HbCtVMjFINlZFTzFMMVVWWXRZSWF0cDRLcDVOdjM3eXg4Nkh4QVdVOVkvNWdRc1YydjZLVVlxeGFqZmxOR29KdHpvR1ZLb0RucENJZnpvckE0MWZCcEU3dDZTSU5GN3doVDMxRXR2NzJnb3Njczc2TjBQRkdmVEEwRUc3R3R6NGgrZ1piRk0rVnhIR2ZaU2VxRnRaVlR0VlNWQWdpVWw4UFZLUFVOUTQrUFpQM1o3VVp2c09NM0x3VkhZeHRoNW43OWVod1BNQlhZdUt5aUhJQmVBM3k5c2VDRG9tSlVYZ1MvWjZ2R2NBRU9JQXFQbWJWaDVpc2tuNnRGRVpmQU1yMkFxdWlhbWZMNk5BQVhrSDNJWDhvWDMvNTBnVFFET1p4eUhNK0Y4S0NLS1ZBTkNoSW1hRDd5OEVnNVdZWDZjS1VES20wZ241YWxEZVVnUUxhOXFiMUhGVDZ3THpLRVYwMVl3ekM1OTYwQ0V4cnI2S1pjTmRhblVMbzMxaE5nczl1NjZlS1N0RENOT0ozamx4TGFjbURRaGZZRnQ0UFYwSEFIWWRvT29PMmEyOWlQOW9aTEkwU1JiQ0ViSTgyQVBRYTB3aFdxczMyTm1lUU5jVzErVzdWKzQxNm5HeS9ncnJqZnVZMGQrMEE2L3JaYS9RYitXSzErZXdQZmVmTUdLcGFpVEFjQ2hDclltZDhoZU9qM0pvaHE5aHdwMXdON0NJQkZjVHdZVUw3bXZMUndCdUVIdXVFRGpIaXBHMlVwWjBXWjRkdUk3Wk1MTHNrMm15aURaOUM0MHZnR3hsdU1nRU00akRiY016RFc2UmlXSjN3blZmYUFsQzZnMjFmV1dkSFl2RUlJZzgvUHExVTYvdXRMeWwyS1VyNC9XKzFTVmwvK1JjZSs2bFdJeDhacUtHS2hqMUVkcThJSUlzdSs1bkQ5Vy9GcnRicXNQR2pJbnAxbUN5UExpbXZ3L3ZHZUZQUjM5WUpxbVBZdmtYRlIxcUo4TFQ4amxYT01HTUhXNG1WeDJORWdGdDgxemhtZmZIdEh6TWVtdDR2MW5UbDZ3L3ZzK04rQkk0UXM3OVdxZFEzK2dCbU5DL0FIdE1DWm4zOVV4cThZVTlkbERwOStpMDdxTmtGSloyZlo1MnloS2x2RUE4eFlDdkVvWmc2cnNOaGkyV290OC9HZUp2UTNoS09xQmJMbGVid3JhSGF4Y05aTFlzOEFsZnRPQTdndERnTVd4SGhSbXhWTG1IL241c0NqNDNUTDRuUkNqUktxcFNxeVVWUU5LM1FaVUJBcGl1MlFma1FaZzJsRThIM0ZycTUyTHU1L2ZEL0VZeENVTW9rNCtNMW1ac0hSelZzS3ZlNndkZEhha2lZNG5XTnRkZjVmQUFBQS8vL0RpSnlpWTkwQUFBPT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:34Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798502314"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ULXKMF3CMVPO2G4WTD546BHJDIMKYGCNDM2DRXEYGP4NWDNEQQAA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "593"
  uid: 69586b09-c469-44ca-a700-a5c543e5225d
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUNYT2p4dlk0K2xVby9WSjFrL3Z6ZUNSa1RTeFhUZjJmWUN5RUxHdkd5QUpFbkpkaU15QTFTd1JJUm5QbnU3L3FCV2dXeWZZc3VYbjFUNnJ1SFJtYVhrNmYvWncrL2JrVDZMN2R1ZW9jZFB2TlRrOUIwam5yZU1GajJMbjYzSG4wdG5IeWgyVkhJTXhzcTNQVllidnN1emM5OWcxN2VjLzJyd2FYVi8zQmViL2Z2K3gxaHhlWFd1ZXNBL1JYZm1EWndFNVFVL1JIYkc2OUtQSENvSFBWRVlNNDBRRmd6TkNQWUtQT1dTZE85Q1NOTzFlZFlvaXpUaEFtTm54MGJ3ZDZrTVNNdnJXWk5MTDB4TGFZTUFBWkV3YW16ZXpzYmV5RkFkTTlaOCs3VFBqSUpLN05KT2dUeG5UMWJjSjRNUk9sQnZCaTE3YXVIb0tIZ0dFT3VzM1lUNGtkb0Urak5IWVpCQ0ltTkwycnQyOTc3Sy9uM2ZQdWVlL3Fvbjk1MFgrTCtvbmhwNk9ZMFFOR3Qzd3Y4T0prcXlmaEZvNHB3NC9QR1B6SHg4Z09PRDFrOWw3aW90a1llZ2pYNnV1QmRjYm9BSVI3UE5vYk13d2VQZWROR05tNHB5UmtRT2d3WGtDbXVVa04yMHdBNDlnSmc5djZlc1FVRzFwOCtDWUtnV2Rtekp1Z2ZNbThDWmwvcmVNd2lQVEVmZi81M05JVC9SeTNlM2c0ZDAzdzVWL01mOGlxeWVmN3JaZllkQTl3RHZnbmZxV25pZnNXVG1vYjJJa2R2OTJHd0g1YnRrL0NqUjM4Z1RyejdQaDkvVVdTZ1BlOXJzODhQTUIrR2NZSTA4RDZJN2EzTzgrMC85Qk5NMHlENUErSXRmUzNKMXBGdWtrM2hUQ1QwZ0NCdkFBcDJvVHIrWWliWGYveFFSTEg5Mzk4dUw2LzV1L0ZqL1AzeVRhMUdUMndtTVZxenYveDZWb1NQMzc0WTNITmY1eC9XTHgvMSsyZU0vZXVIVENtYTVzYkNxMWlDb2tTMjQrQW50Z01SbUFhZUdndmdtU2IrZzlCNTh0WkJ5RVJKRDdmVG5TNEcvQTNvVkc4blVZWUpoQ3BvczVaaDZCMTU2cURFTHRCUTZPZ3dMTndpL0dQdVE0U2V4dHR2ZGhtQ3Znd2orR1dzWFhUSlpNL0k0aVVibTJMU2R4dG1EcHVPeloyempwNjVNbkZQSFlzWEFVSXpVM25La2dCT092a2k0ODdWNzhWU3lrZXZwMS92TDllbkNkUGtQSGc5WFprUVU1WHlxQnJacHhyK2t2SFVybk5TcFdBeG5NN3czOGFpTUl3WGJGTHgvTGx6R1RCenZDNFgrMXNsTjZ4cm1zR2Q2bGNQaDgrTHJpZDVuRmRYVmc2RnVsWEZPYmhTcDEyUlFFY3hBblhXL2xQa2NtNlFQc1EzdkRleUxIOU1SQUYrUUsySi8zc0xYVWVpaFBOdFpTbnJqaEpmaFVGMXpWN1hLWXBXbVR6STg5ZzU5Rkg3M0luZXFOVTlzZXhwY2lIV1NBQnd4K24xalVlYnhaTWdjYUNneldaRHNUSkhzNG5NL3h4Wmk5ZStBMC8zYTNZemJ0Wk5seElTMnU2N0VrTFpURzh1NU1sVVlScnZRdHY3dFJiWjZWY09DdEZTblJsRUpsOUtWdXAwczcwRUJ5VWxTckhGcjkzakw3b0dPekt1ZTl6d05oTVhTUGorcm9xaGVKRUNyVUY1NjJVUzJmRkRoTkRHYWNhdjNkV3lsTnM5RTNIOHNjOVkzS1hyTmhocXZrZ21DbkR2YVpPWFVzWVp1SkUyb25DMDA3THVNaFlZMWpxZmRuVGxIblg0TGxBVSsrYy9EdERHZS9GU2VScWl4Nkw1OVRibVlKTTV0cmJHK3hUdE9wdm5KbHk0ZGo5MkprQnpUVW1NakN6d2RwZ0I3NnVXQjlYU2crWWZjNWRzY3ZVOE1lSnRvRDdQVXFNYkJUb3dYeG5CSnhyQ2M3UXpnWVFmOXhad08wTUFheHRlWi9xd2p4K1hKak9JOCtSOGJsaVRLcy9qU3hoaWZCZ3BwSTk1N3MzWXRtMmIvcWdxeTA0MTFLbGNOWlBmaFg1Z2JKU25ucWFlcHNTR0tVclZlN3FZelFINTFIdDdreC9HR3VMSWNMVmNyOXgvN05ndWpPRUpXem5XTUp3cXltRFIxTVl4cm95anpUMWRsaVp5MFRhNmF5Y3FuMnBhM3pvUHQwS1hVY2RoWTdJajV5VlArd1p2dlJvc25KbStXQ3R5VU4zeGM1M2xqTG9xdXpBTlJUNThFbWw0YzU1Umw5T3RmSHdvS2xUVmxmbVFHWEg2eFU3N0JtQjlJamdxczczSzJVT3pFT3ZPbmQvdmpOOExkSzZ1RjlUR0srMXhTQ0YreUpPZWtQZWlSYVdjdUZZZ2d0RWdjWVRLNEl3a1pZRDdtN3pORmE3MG1LeDFKWnFWeHJMMS9JSCtScDh1bC8zdW1ZZ0ExR0ErTWZkSzh2QkI3WEhqWmNiOEVrYUQrK2w1ZnpUL1VhNi8zUy8ydC95RjQ0c3VNRHd1TFV1eUdzOXE5SzdlYURvZWlJQlErVml5RS9FeWJ5N1VxV2VtWEh2VnNveUlmdEc0ZHdVR0lMc211d3l2YWZnZ05mMi9uM255MWtMUS92RHRVRmtiK1B6SkFJbFQ3UDc4ZTdHNDVad1hpWXJkeTBCcEZyL0ZzTEd0WGc4WDFNWVp4cmlUMmpON1R4cmd2NEZNMi8wNTZ6ZkcvSkI4dXRzd1cwZ0h6TDhwU01XK0RRSDFrU0tETjg2aU40b2VWUzdOd1cvWElkNGZSdkNZNEFHekdBZUdld0ZwSWNuU3hsMkVTM2RSYi9hV2RlWkN1T05OcGtDczMvcmZGeDNhVm9rT0RSd05VSEtOSFYrZ0h6TjlPVW5Td0dacHR5VjgvSExQblQxbG03aklWNDRtVWFHUE85cFB1YW5zMHlFdEhDelVxU042Y3NIODREbmJLcnlEdEltUFNmVWpoMm1oaSt2TFFHdEQ5SnFNYWVQU0Q3azZ4cHRpajR6eERNZHlNOW5DeTdTdkJhNjlPZnVIYVFsUG04cjNTNjdCTy9SbktUWTdNM0JxajhGMW9mUXNSR05MZC9WZU50NnBmYUdDQWY3Y1NJS010eGZDRi9YOEFjN1N4aDNkV1dZTGlkVG9Qbmc0aU9SWnlXZGpWUERIMEpjalF4MmNHZjZzcStyVG4ydjJ2amlPeVNyS042VTgxOGFuMmMrbW5POXY0T084RkU2MlYvTzYwd29lMzE1VTZXVGZiRmZhSThnUHhUazFCTEFHcS9sNGgyRWlRblgveUdzOC9rQ3R5Q1BYY0kyUEhjcFRzWTlveTloR29UZlFwNTZmL1RiekdDZkd2TVFlYTdnZFhmS2ZBMzUzOUc5bTNSdnFuc1czdEMwVE9RT3BXTkEzbjBCOFp2VkZibXZxU0pGNCtCUTZoN3pURlBHWFUyOWpVVUIrSkRtN2NXRmMrTU5DN3JUQk5uWGxRRVErV20rbnE3QkpzQUFVMkQ1QUZpc25HRzVqOXZyeXNxNW9mY0d5NUdGcG1xUnBsckE5TGhMVVpDQVJ2aWNKb0MxeFc5U2lMdVlIK2I4Wk9TSWdoUnAyY2hEOGx1ZHBwb3FBVE1USFRIQXNtZFpyczhUZWZnL2Vsek1zM0w4aGZDSGE4RnJHSG0wTEp1cHVMK1oycjRtVFJsc3lubHh3UER2MEI2aXY3UFFrU0YvOXFXZHhWNGczUUx5VlRTbU1QYWhmaVZDdVNCMEhVc1pSRVl3NzBJOVJvUXlTQmluNHZVNDA5aEw1NjU3NTVpVGFjL3dsekhodmFtbXlCdVR5QkdEbmY0SmRSaVQxcEhVT1pKTkZGMGVudVhKZmdJMGRlU0pmSzlCKzFCR2lUd1hhc3BUTWd2bTRhdy9CU1k3N0puK0hNeFVvcmZjaDQ3T3lzQ0VzaDdTSmp0Y2EvekFOWDFyWjA2bU85MGJSRVkyUE5qS1lBMzFNc1FMZzl0MzRwakxMR1VBUGltUVB1WmdkaTFCdWRiVjduditTbms2YUhWWU8vRHZ5ei9GTWRJRnV4Wjc2ZWlDN0JvVEtSU0ZZYythY0QxcmN1dG9Qb1NqN0s1WTU3UmVLQ1FSM0RjZDZxVUxMdGJWZWZkNVdCWGplTlQrWnl0bEVHaUxVWXJwdjR2cGo5QS8xSEYwVllyeGV5U0g5Z2JTU1VhZURxemxmUmRjMzBFYzlvZVJKdUIrSlZVREpwZ0NPTzhWQzJKTnVVT3l3eFNBb3FuVEE5eWJqeDdVODZWd3BVcHJvejlLSVovVGhYRjM1b1Bkckw5NldpbFBlMTI0ZmtMNkxndFNMZWRsSHBFWlFuU0FmSHVsU3VGSGJ4VE1nbHp2UUxyc1JpZjRveHd1d3p0KzBMVlZEbnk2NzNwTFg0YnYxN3J5QkpaOWViMWk1WVBKYWoyREZ5TjFNVGhBM0xIVTIrQjd3T0ZlR0Irc2F6a3ovV0VHMTdGU3VVaW05SVY4elN0MnVFYzJDZUpwQ04vWVcyVWNtNExyM3FLMW9yMG1jdUlpNTdkL211d3dYUkkrUDgyS3VXTjVKQUJNQTczNDdjMzFLTFVtWUsvZGQ0Y2l2UzlMellWdzBQRGFvWXc1ckJRTFRQY3Y1Uk11Z1BZYmxnOGMxSkVoUCt4cXlzQTFBdWt3NDB2YU52cFFkc0g5dnNPNjYyUytzOVRwV2x0d0VkUWRkU2lUSVk1azNNMnlPL3o0dkM1R2JMb0tMbzgyaFg2YWpkNTlXbkNKcGs0aGJvZWFJQVB6ZXI0ekp4dGFwaFZ6dlVGdElPOGVlVG1QRUwyUnQrckxCMHNZSnZDM29jakpDdTVmSnVaOEhzRUR5eklvYitRbmtaZks5UWY1R2tmZWloM3Z6YjRjYXd1eC9JWWZPZE5Kc1E2bk9sODhsd3JPZUJDLzVxNDVtZmNNWVptdTJDZlg3RXVSWGVETUZGakNkUWJuaW1pR0Z4MFJrUDdoNzZEa2Y3Qk5DU3ZZTDJWdkxKL2NsUy9IYVAzRnZBZHJBK0t6QUM0d2pSYjlSdlNhMi9DbGhBK1VBL1FlRFJKTjZVRlplQkI1TjlVcSt6YzRHSDA1VzdITDZ0elVXKzhHNmxKcThxc29RUHpkUS9tWnd6QXQ5NGpMTkhYYzA5VXB4TTNtbnR6MzBsSUhrdzlJUHFJK0N6MFMwWUFsREc4Z25UMjN4aXBOY0s2SmREWkVEMUNQOFNHZG1kbXduSWR2N1N5aHR6ZHl2NEUvaExwTUN1MzhYTytoZkRaSWRvckNZQ2NLMEFZdmJJdFU1TU5kQ1dPb2h3QUlSNi9VSWZQOXBtd1BDdWVnN2FFcmc3VXhrVGYwZHpSdXpKQ09vMlVHMjhPd0tOY1A1K3BDR055Y3d2MkNoamJPVGMzSGN4Uy9NcEdlWjFxbEEwaDN5RzdlcUpqT0Q1cDZWMW1YV0l4Zm9SbkVLeUEvci9FMnVJNFQrRGZ2bVgxcFp5RGFoZU55ZTEyWmJ5czR3VS96OXA3SVQybmN1bDBwVTJCQSt2Tjd3RkNtd0F4dXNYMlc0MWI3bkFyY2FyZUpUVDNTRFE5NGlXZkg1NW51VncxalRIQVZJMlc4WHluVHlFQ0NBUnBqVTJDcU1qRDdkOFNRcUFtbjNObWgzcVpRdVRRQ0tiT1VicW9ybHp0clBYYU5DUmV1N3E5dmN1RjhSL1Z2eTBYZk40WWlkMWVLNUZyQ05USk1DcUZLS2F4OE1OOXJ5aTE2WDUvblI0OHpUaWxDRUhCUVNhZVlPakRaeXhSdXpNcUh3bzBiUGk3MmpxYTZYYWgwcjVSOVlyTHkydlRscnRtbkNGNXVHQ1ZIbkJHbTZ3RnJhd2R0UUM4eElnYzhvckJucEUvUnRxQms0czFwcDh5NkJTSVNyUWhUdDBoeDJNSmErTkIxREVYT05GYitaUGx5bG52akNvb1o1M01xSlUvZFNya1JwR2pWdnp0aXJWeEVONHRqRnNZSVduYmpsVElQeGNrOGhoWWk4dlJtWEFRcDFlaGJxVGd1UFVnem5qc1l5RW9ZZDBXaEY1bjllV1Q0cGlPVkcrZ3M4dzNNdUEvTGpRUXRRS3o1ODV5L1VrQk1QSzVyb3o4RitaZzFqU0xYZWpjbSt4UkJLb2Y3WkFqZ2dLUXVPOHd3NTVBUEJ2R2F6QmJkaFBmSGUxMHV1Tzg3MnZObFpvTjNLMFZPTFdqMUxPcGFYTFRWbGNIbW84Y3ROYVVITmNldWRoZEJDZUZxVUFPOFI1WUs0aG9mdllybkxJRUlQczNoUml4MDJvTklQQnViNDU2MXFxVnU5am13d3BiUmZxVk9vV1NGY0QxOGRMQzNjN2JnZnMySk5NZWpHVjlLVTBqc2NJMGEwa0pIanNoM1N5dGZTRks0bjZYazJrTXJKcmJnTzE3MGtPWmVHMk9sek5kUTg3eURsdVprdW9NU3NmeG0rdXZqWW9yV0xQS2pSSndrT1l5YTNvYkpiWnhybzVCcHFLM3prNEFwUE8xc3BRZUloc29pMnJzUEhhWFhLOGNSY3E5RjZmRWo3NXhpREFJdjlEOG9sYUZGNlJPdlI4dWU1VzFYL25CblRlWmQweC92SzMzd3VTY0xRTTJ1cHdsSFBZOGJ1S2NHbFBTQ25Gcjg2T2syOTZSUmZhM1k4UWROblhaTC9HaDRjdGFyNVJ5WXdaM3p5Q01ObTNqbFJhL3AzY243NWJCV3hJS3Uzc1puYW12RnZFemFLY280TVhoc09WSHp2bWh0WHpKZ2g3S00zK0YyWE9HVjBkVHJFc2I4Rk5PNlY4S0I4R05FZDhRYVFGYXl5RTg1UzVWQ1NSa0V1aklBOThxd1p3UjNVR3JQTENpZC9RR3dCUGx3cDhwZC9WcE9OU2pnbHNRN0NUWGxUZEtER3FiaFE3cVpWL3Bhb21nRWJCT3A4dlZ3S2wxWDM5OFJBUVkxNjBWdU5YYkhQVXR3eDRadlJZWXZMNUIzelJ0NVN4eXBHRFRXMUlZZnRHVmZySm03RkNkU3BpdGR1TDhwZklZODRSL3V5ajJkRUUxalF1TXBockhwajFPTlhUcFQ0bW1nK1dQT2Y1ZDlhV2Y2U09NWjJ4TUp3czQxeHNSenk0djFjVXFlMjVkOXpRY1hNMzYwMFh3QURPR095RWtzZTVhKzdHcVREZXczdDJyaDczbHVvUkpyN0dDeTR5QzNxSEphUDJLMWI3QkZSTFI4WGpwWWlvWTl2aFIrMTVXZ1ZxVWhJN3k5b0RjdTUrMkl6b3B4eXZkZmI2a3Iwa0QwZ0RVTDBKeDlYWkZqck5DWTFmM3pXL2IwNURQc0ZjdjV6d3BIZWQrVlBHNEtUR0Y0MEZWcFp3YWJkelNOV3VvMGJ1RXB1Uzd6UVJmR21jVVBNazJ4VUtUVVhrQThSQXBoWlByeVJ1U25wOXBHdE9XbWZZZ2RjeUo3RU8vMG85RWJyQ3NkalRCN1RROTN2aFlhVjZZdDN0WTgrazA4MGtmN3FVZUJwdndnWDF2aDhXcmxxWk5jWnNzZmlWeDdBVnlmd0VxZGcvdWpjK0pZeXN2R3pra1UweUk4V2hia3hCU2VYRXVBOG0xL1UrRzkvRjBxK1NDR01KQllHZkxLM0hKbGM5aG83TEFMZFI0TTF6YitzcUtzL3VlVWFTZlZ0MWFyL1RLWnVvWnZBY2pPTkhVVGk3ejBLSDRJaDZlZDRyU3pIZmhZellRa0tROUUzczNaLzlwZ2UzdURIUURDOWdtSTBlK3Q0US83QnFDY1MvelVYYkZ6WVBibkh3eDIwRFg5SVhLTUZQYlJzZ2pzUXRIc2FZSzhONFRod0VDcUlQcmVNOWhoRnljTmpEeGFUY2FxQTNaaTNFeTRURmNHWFkxeXpCVEJLazgrSUJWRGVJbzBBYTRUby94cVFkU1hCVkdYU2FJQk5WNU8yaWhBQ3RYNHFaQUFlN0dwT0tFMDVlbWdFU1BZNk45aEk3MEp0eTB0SGhFTSt2TWRXck9LL3lXbXlWSyszbnMzdFRIRVhEWG4zYjNwZzlRU1ZxWGpwakEvTGdBMEM3QXpFYXVTSHpPdVo3SkxwMnFPN0IwNDlvem5vSzJISENqMDJBUm5vaW8rVkIwN1RSTmx0Sit0cjlOYkhvMlBXRTBaWU5rN0s5aGU2SUdWTWpoQU9PdnFiUTdid014S2txdVpHWFdZbmtoS0tRUEdOOEpUQk8xeTBSTWRjVDFLYnhjWGU5RnJTOGFwci9FNEx1WGZVZ2sraVFYM1ZaaEN0cG1ZRTJtQWdqZzhjc1JpVmx1MkpjRzRNdGcyNDdrQXJtdUtSSE1MdXp2QlRxMktJK2VsckNKUGp6cm03TURleGVjeUthQU1oN3pQdVJFRzRLVlIzR08yRlNIbWVtU0RwZXc5T3RKNzNCbnk4bXljQnI4L3JoUG1rYkdMR244VzI0Q2V6QmJkR3pIaml1ZzZub09aR0gwT21QNjRpN3lVd2hBaWUyUjRYTmZJOHN3bjVMWEh5REdHOW9RV3JWaVp5ek5rWmp6bkdwUDVEbVV5UVhtbkRGbHR3UVVtOGRTdEZLMnJxU0xLc0tJamlqUG5KRnp2Ry9iZjZFWDJkUEg4MjZQNVpaYUQ0YzlqUzVIb3FQSldVMlJFdERXYkowUDc1a09kZjVpZ2ViZkFUTVlSNzNlUW9LRnV6bnZkWkhZYXp6NFFuSm12MU5HTG5HNjBFNjJJaGlLYmk2S1hiOEZOdnh5ZlpGME5acjY3Tmo2RXp1T0l0dEVHQXRZeEJoTk52WE5FWDRzTVFUN00ySmI1TFFiaGl0MlgyUzF3VEdFUUdiNEVoYmt6cHozMzJFWjlMdnNFNFgxZDc3ZldwV016dDNWNHZ3Y3NZWXl5M3BEZUxCekpTamtDdyttUHc3Rk5PNDZWOEYreDErbXFuL3NDT0crK2hzTG5GbnYyNlQxN2tlYzUwcmQya0p4MmZ4NlFydGJxeXFCMUs4U2FmTk1mSm90Z3ZqTklVbFZqT3dxVkZXNWo1RUkyWmdaeTBnZ1creVJRU3JrVFg3UnRvMk5vLytOY2FraUhLUk8yM2tGVjJsTGtObGRYSlZCMTBoV0hVUVVIWGR2ZFNFVlFaRWE1RmVqNUZRa1NsR3VzQ0x5Zk1qRXAwNXRLeHJzcFRTVHMwbXU2ZTU1MWR6M3JOcUxkb2ZmQzJOT1VQV0hyVkVDcUxjQjUzTTJWYVNwaXkwQzdyZ1FmY2I5UUYvZm5yc1dQd3R3bFl2ckRIUTZ5emdjNG9EcnVRZE1lQlZGVnVhdWpBTkM4dC9LbkExMGdiaUlmSUpHc3E5RE0zN1FtV3gyWkI2U2JydEdORGlqQnNEcjNEVFFSVWFJS0tKTmNVSUFKdWN6S29Gb1JIS3dHckE3RXRFUHVIRFBZT09KbW1KbUM2eHFlU004UjBaUWt5TEZHa3VqeVpOL2FmQTRtZTBuZ2hoT2djcnRCVitjSFM1RlJ3TG8xeWJ1d0N5Q2JKem9xd29WaHQ0NEQySTJQNDBYSWZZK0N1ZFVZR0xSVFpqNmt2Mm1zS1FoM1kxR1FEMFl0RGlUeTNNNVNwYjJsU2dVTnY4ejFWdGhLdEhpRU51Qzlwc3d6VFpWeU45OGNpWDVlakU2THNoYit3WTR6UkF2WjN2bGFQamtyWFZabE9HSUpVck12dVFhbS9ickxxbFN0Rm9OcWtsWHVvdkRuQTVXblFpRHlIc2NLaS9sYWFMODBkdGd0eHJ5dnFRSklqWDhCMzBJdXZDTnFRNy9FNytkZEZYZDVRTGZGWFRZNjVncUJQQjd1MFF2Ny93R2hJMnF2L21MNVZ1NmRQQVhhK25pQzV3bFptTXUxZ2plWGJzZkNaZ2JtQzVOQktueUFEditVN2xkaTd5TWZCKzJXeGZKdHFXVUcyNjNJcFR3NVVVS3VhV21oS2F2Sys1WmtOdVMybytaYmVYOWN6b3hxeVYyMHZNSnU5NFk2U0gyTERtUUFkQmppbmNnUElrVC8rL3E2aVorakh0b1NLbkNzeVdsWmdEcFpOY1ExOUhSZlhsdlhXcVFwVDV1bEwvdHczUzJxYzF5c2laWlppMzM3ZlB2SDFNeXRvWnMvUk1ta00yRncrNlV2RXdTVFNaL0VBVk5ITm41NklJd2NFRWFla05namNoUmFxaFJxSk5aaktLVlRrRHAxNHRVZGFYa0dONG96S2NSbjBiLzEwSWI1bFZoVHBYK1VwWTM3KzlQcVN6dGRrZGJIK2pyYVJwM3VES0VRK0xzR2ZGQzJrWlFaN0ZNTWJYUTZSbE5tbURYdFZ4U2ZRVGFoV0xjZGtRUFZFT1FNS25uMTcvQ2FhYVFSSzluWHF6eEdMRHdCMHh2UWRud3RoamxZNUg3eTJZYnViMU5SbkdZcXNzVnJqSG5xclpSYmZOSklHR2E2R3JsSW1mSUcyNCtUVzVJQVF5ZStQUFhNdmdSTWdFNGJ2U3poNVJ2OE5tWUFGUzRjRHkyRjVnQWN5NzZxbkRiS2lsaFpJZ3JqdmI2ME1xTXY3ODFENkNoOXJLQ1oza3NaV2M4aThRYW9wT0x4b0lJOFR1ck1zSHhmOHhIa1ROcnk1V3lGc3FvVG5Nbk1jLzJWS3EzMU1SSWtEVVkyV3lBR1BESDlZYytjd085aVR3UmxUQ1ZYYk5HNjJBb054K0trd0x2aUZKZlp5Ny9WZ09sUGtSS0pGZnM5VkxpNks5YTEyc2ROWEhQQ0hmSjFtQlFmZ1gxVWd3RnppNHJQZUhodWlNL0U0c1J5TFdFZTRuNjZTTEdUK3RPZHBYS29uNk9ad3IzMk5lUDhneGJlVm8wUnZXb09vamM5dHQrNVR5aFpxU1VzcUQwTk5QVXVKankxR0dlR0ZBUnByZlBvSkFNMElxRGlTZnl6TWg0cjR6N2gwNm5rWk1lQzh5RXZNdnJXQVNudTJRRHllYzhRNUUwbGJ5alAvNkg0RGNvUjhyZzFWSGdNait1WlBPZHFBYzVZeGlmSWNCNlFydDVDSG5jZ1JrSjZaTjlCRWUvbWU3bE1PRUJGK3hndWxFbG4wZzYrbS9GYzJjZUV4TXhiY2NRQzZIUnBCUitkV0p4d09SeUp3U2REUmJaNjRzcXZ3Z2p1UHdWalN2R0Z0TnpxWTh4Vy9uZzlRLzVLZDJmNjRCMDVaWlRxQi9lUUd4YUY0K1Y2SGx2cUhDcDhLSS9oRGhudElOWDJML2JOa3Z5T1p0NGJPcVhCNTltb3BhRjBpK1VWT3BWRUt5VVlkMGN2NGVlVXdsS2QvNngxbnRLUUQ2QWhINEZWWDBKN2kraXRKaXUvRzB6SHI1TXJMYmxoTHp4ZDJqalI5ZFY3WVVGRENSa01iWEtHOEM5aHZqTlJQQnVkQ2toMVpkak9YN0JpakEyTE1jWG5zbEloYnZLYW5GL3MwVWs0UkM4Q09hRWpIelBJWGlmM1VhN1BjZ3JYSGhtKytmK3IvZmt1dElMeE1tNDFPQ2ZRYUpTeHdUQXBkWUtxL29hZExlM0tQeXBjOFdacjd6eDdiN2VHL0w0aFJYWksyejZMMGJ0UGkwckt4ZW5EOEhmZkxTeEZINkJOajZkMmxvZHNqZnFCNmU4VFJ2b3JXWHhDRG5NbTFHSE9GNkh5bFA5dnNQMlJaL2JCQWRxcEh4RjhuQVNwS29xRkQrRUZWVFFucXNLdlZPaW9saU55UjVGTDhtdWhDdU5EWFhHYmo2WThuRTNqYk9HTFg1TURoVlNoQit1UUZ6TWdLaytHNmNCMGRGVTZhTXFUWDZwS1N3Zjdwam1NUXp3SzdaS3dMdXhudWpQNmR4V2NoS2FHcGtnSGRCaGxNdThha0oxRGs0cE5nT0ZkM0pEWXhYRjZnS3BNV3ppeUxTeGJ3RWVxbW5wcVc2anE5N1BPVGdlcEhYZXVQbmYwSUFnVFBmSEM0TlBXZnZTZThsSXY1M0dpYi9URTNwNmJvZDg1NjlDbktPQjNXL3ZQMUk2VHp0V2pEbUw3eTFrSDEyYVo1MVZkWUJ0emErdUozYmxLdHFsOTFpejJoRDlLdGlFQTlqWXZOVU0rN25UT09xU2l6Z2dYMUNHZmxoVmR2bUEyOThFR05wbytxaERVdWVxZ0IzYm5yR1BIcUpLVUhlZ0dzQzA4alM5bkhWeGxoczlyM1ZUcTIrQjNuYlBPMW5hOE9ObG1lQ1piRzloNmJNK3BwclVDT0wzemJxZm9XODZoV3p6Qm9LWnIxZURuUmFvR0RlMjN1NTVoSjNxL2M5YlplSUZWMUpmcW5IVjgyemZzTGVtNkFOZE1OMnpRdWVwVU9xR1dFb2ZwMXJTTFFXTUkyL3lSbWNaSjZLTzVRMGtpRVVGQ2IxKyt3M2pkY0NHV3RiWGpHTU5HVHhQM2s1NjRuYXRPV1hjSklReHZRd2hqK01HOXRLMENPK0xPMVcrL24zVzJJYWpYLzRwZGZVczFoS3RDVHpwZnZweDFZdE8xZlNUWWtQTk8zSmpzUE5TVW5pdXVRMGYwM2E0MUdiMmJaVVBrbEorcDg3VXV5TWxxTWRpWnZyblRKbE5YQys2UzJ3L21ydmd1RTJPa1N3WFN3QlNXSG1Sa3VWTlQ5RkRPbjdkU3BQeVVyR3VNdVF6bGVRUVM4bEY5OURoOGlubUIyOUtWSlpBdFNId1Zva2VkdmlPSlRKVm5SUUJIakhIaVhVT3dlak4rNUNHaHNjVDZHYXJhVU9RKzcvTXpHT2o3bGNxNUt4L0VjTjV3bmpPMGprRnE5Q1dYQkx6SXlUTFV2dlFUb240cStybW41bXViVEJIenRBUUE1L2xPbk1URUdackgyZWxuSjJHSzMvdmpUWjdUdTFLZTdrd2Y1VEdndzB4d1B6Vi9ISnZzTWk0ZHl0TXlvQXZIR3NkZVdVMERyWU9xMW9EK3hoVVlFSnh4NVpKS2NIQ0IyeHdKSE9ickptdHA3UHV2RlVkM1dXRUV2YVBYYnZhbFRGY0dBWjRINTFySWxyMUE3MVRQRGEySnREY1BseEJ2VFhWOHU3MjV2OXlJUVRldTlwL25ZaUFZZXlqM2VTRytRM25mRTZoYm0yaVBvUTZQS2p0NTZKMDluZXdUcU1QUGx0T3gxQVVmeGV2NWVBbWtxYlFCSCs1a2FZemVMYnJlSTcxV25nUmljZldnMTYwSHhJazZmdXFyaXppYzlZcmYwWTEzMXhnRFZ5UjYzWHFVckp1U1Bwc3dhdC9qMS9YUFhpZjJlcFI4bEx1aGt2WGNtUnJ1Wi9mQXNnK2plTDRlRDZuMzBhZXNiVTB5T205VHJWeUM4ZG5PcHVoMFBlWlY0OHoweDRSdVFWZFRlczAyd2J4cm9vQWd3dFA5U3BWUWpqMTZCd2JHYXRGN2Q4dDNCK3JDTldaS1BxL2VyN2Y4bnIxVmU5VDd6ZHNwUDZVRE9ybHZhemdqUWNVR2I0SnpLUUlrSXhwK08yelAzM25GdDYvamtXUThLczk5SFRwS05xVnkyOUY2c1MySGNLeXdQZkdlK1ZDeEhCKzBKVklRWDBlbmRFV3pWOEg3SXJ3UmhtdGRmY0wwbW0yZW9WYzh0NU8wNC9jaVkvTUVETitDL09xZCtHRThwR0NLK0dyaFR6NDYxMm45bTFyZSt3L0cvNWZnVkNuYlhpY2ZudVc1ZE15bjVmM3plUHVWY29qUStsRjVTUGZ0N3N6KzNUZmlBYUV4Y2s3dDViaEFZTkEwOG8vaVJJMmY1ZkRwYVFJQWhqOEhwOGF1Qlg0cmZ6ZjRaSCsrcS9HWWwrRUV4bkZYRTZRSTZUSCtPRjdXOTRFWThRMVlQSWRQdU8vSTdNOTdVTy81SVhJY2o1R2ZKM3psR05JbGx0YzlYbHBhMDN1UCt5REowK1ZpcVUzdnV1T2xoR1Y1Y214TXlHdFJFcFV5THF1RzhkL0NIN3BwS1dPaWhyeHB4VVdvYTIzbThVb0J5VFA4TjlHVndhMm1EQUtzZzR5ZTJuR1QrRXU3MzdIUEFCcmdYRTdUTkd4Y001aTZSRDdob0h4MkduNkdBdEo3UVU2MXZoVEMrZHlxdlZhNG9MaVZPZ1dydmlRdk4rQjc2QXZOdGRZVEtpYVY1TE82SEFFbWUvbjM1S2xRaHFNS0xlN1VDQ1NvdTd2R0svSDRaaHdqdVhiVFMwSkRuVnMzYmZya1MyazFlQlZjU1JVMWFYbmZuSE1FMTZPaEttUkVMdmdnc1pRdUhJKzlwZnJONVc2SnY5Tm1kYllmcnNNMSthbm81L0dFeHRvOGd4MUN2UzBWZzE1VFYyajE1Ly8xOWlUSnhZZ0p2M1F0NFpYNjVVdjB2b2JObEJSNjFzMDRUZ28rcXNiNzJZZlYwNk5NdlcrM0RWOEE4NU80Y3l4QmxleXBuR0ljNUF4eFEySkRHRWFmeklBTFY4cUZwNnJGblBBaHQ3L2VmaWhqdDRDR3ozUmZ4d09iYnR2Z3M5T2R3VDRCdUtZeXliRmNXNzNveW4vRlRsTEhQVTJkZDErd3pyTHRhOWZaN2l2Njhib0NsWTlXcFMxNjdpVEJqaGZwOWI5V0oyejY2cXB4VHJRbWtydVYrNG55NU5xNHZYTFIxS3IwZjFxV2xkWFRUc3R4WUFSeVF2WitiYW56cnNGMnNUK3ZySlFXTnhMVFFWM1BtSllWeEg2VTN0MHFxMS9TYjRXdkRuQ0M3VzJUOS9qRHZvR3J5aUc0UUY1djlLY0g0aVBBdGsxd1MvT2liNXY3UzNXZEd2M1pTeXpEQ2w1VDdsL1BaSXY1QnlSSDVzaDhuNWRuUDF3L3BHUkY2OStUdWh5cTBzOHJaYUE5NjNXM3N4Nyt0MmsvVEZHZzdCdjFlNi9NTmZxclpYVExvWnJYcnVXVXI2WG1zLy9MZVdmUWx0dTZyK1dvdnBZL05vTEMzN1JuTTcrUVIzOCs1OGV0QkhKZjR2T1lOR1dveGo3dFZ2NjR1Yy9GSHVEdkgrOGlYTkg5clBQb2dlcFZGZWpCMjlvbEt1ZXVTZVY0aUJrcDdKNkhnb1NobjE4V01jdFRtelA2Z29NOUxwNDd4bTJtL1ZzSG44bXF4SlZUOGZyYU1RVFpSVGtMMldnckNqMlVScWVoU3g0R0ExR1loN3J5dEtuRTRoY1hON3gzNjl4WFVtbHg0Y095TEF5WHA0UWZSTUhkR2NLZGc4L0w3QjJUdlVSRlQrMEZGNjVVRGVCQ2pybkt5ZEZocmNITTR6aHJJcUVDd0laLzZSaDlLZFJVc1lRREthS0tRa1FaRjFuOHhZMlljUWRidmQxVlUzMHYveFFuMXM1Q2E0RW13bVZ4NFlRaEROZElCU2pYNEJxNCtLUmJYemNxSk03alBJaFpOWlYyZDVPSmpwMXg5YkNjODJrQnhWcWh2bU0xUXhsdk1Eckxld2dYU0RZUXZmTCtiN0loWGtPUk5zLzlLZ3B6MXhUR25xNDhSWmljUmtOb3prQVRSdU5QZno5akUvWlVIMFdCYmpTbktWZ3BkMGo5eUM5R0VVRVhvdkIrcFVxaHlJdmJXWDgrTUxOaG51Ni8wL3VyblRXUlUyMXhBZ1pIK3czaG5xSFNVS0xRd3luSTZEd29TdW5IdFNZbStPeWVqZ3R2WjlxaVNQUGM1RWZwTFgrNDFSWWNxVTl5bS9MNGNnNUg5T0lkM2krVXMrS0prN2hSVjFIODBDWGhpZkhteUZyeFJSeFplT3I3d3B3a0lReVhxSlU5VTVDSzUzbDZMd2xaOWpUaDBsTVgzSkNlTDg1REdWYU9SbnpYc2V0cnhMRFpvVG9pTENyYXZMdnh2Z1dmMFhPeVI4dkcrdEIrOVBOajdKZC9maE51SWhHVTh3OU1CM1FhSFdhdjVKaTJFeVorMUR4RGM5QlVxUXRsREs2Tk5rcE5ZWnhCUmdsdEhUTWJVTytMQ3YySnlGLytLWTduVzEwZE9ib3lZRmZLVTZUbERQWVFvaG9PbWpyTmpMN282SUlNa2JadjlGSE5xb01sRFBlaUlMT2FPaDJJK1NGVXZscWR2MTZaRnA4MW9jL3J3TEc1dmFiY3RiN1BhNWJOQXFvQ2IzQkxWYk90MXNuRWZoRzhmaXAvazA3MkkyMnBRaTZUS2RCWStlSmVRWG1sSjJLV1RYbWNKekkxaWdEbHhZMG1jMkR4bzQzSkpwRTU0WUJXenRIRE43N2dHZ0c2ZW9zUHdRclhqblE5dUJjRm9udnhibXowTFdENmM5ZGtsMURRZGZGKzdpR3NBbDJWRHFRYWYyaXJYS2dwZzhPTTUxSWo0elpHWHpyYzFLcFRVNFdCQW56WVdVN0xOWXpZMit3N3JFTVlwc2czQ0FXYmN1SE0xNlN3amo5ZTQ3a2ZuUk02SkVqNjNWQ0h6by9jbkVFVnl1Rkh6blI4aVhESVJJYzdwWVBPZ3IwSm1TdFpIOVF2cWRzb1NGR2djUmNySWlqcGp0em1jZWZJNVBhSGluNVZxY2xLYXV4UlJhbGE1MzBzenY3dGN5L3pRU3BKZnEyd1BibW5WSVgxZkEyaGh1YmhvdHVvWmtoLzVjQUs3aHQ5Smd2WGo0M2FDMnExM3FKUm05dUphdlNMMFVZWHhvZktmcU56ZkxobWJWbFhOeThxTnFnY1RwMzV0Y1AxMUxpNnNzSzB4cnZoU3AzUE5IWGp6S2hEdHlYVEJ6c0RTQkhzeHhMR2lZa09kNS9jTjlnZm5RdmwzQWdXaERHQkozM29ldVFacUxEQjArRVlyS1pVcmRLMllnYzNDdzdmL3ZTU29saU4zUGhLQWpEeGFmZGM4MlUxZDVLU0QvVEtRNytrUGdsTzlNelBIdEk4b3k1M0VNM2xoNjlSM2VDeVVGZEYwWFl0SGlyRzZCQi9yS3NhVXRaTG1XTWRJTDgwYTRtdFVQRTJQQTdZRXc2ZDFiUjQ3cG9JYzByNXJpclVoWEloakRkR24rdENYb0RuVXBWclpTMU56UGNnRHF5UUhCdHNSTjdkYWlvNDBPZjNibDdLejQ0a2RML29aZzIvNVpEdTNZdVMxVGVsZkd3L1dGNGtMVmR3c2kwV1VyOHRDdk4wZXUxYVM0RUp1aUFGT1F2UmN2TUx0RnRQSHJJdjZiYThIZStkZUUzNmRzSkdvUlBxSVB6YVlBZXBwc3k3NVFIdzhseHBjOTBEc09wTFVWbXNnOHZQOG5aMVplNlNHN1p3emRMeXhnRktCeHMwMjNzMC9Oc1RwcjhianVRMVhZdDZ1TmhvT1Y1OEFKM1pLZVl3VXhMMnVjTU45SjYzMVVlcTFUdkxiOXVnWWRRc2ZMSVllZmY5NlY0WHhtbFJSN2QydzFCK3lQMWs4UXkyekUybGJ3N0srMjY1aGV4Z0N2SWF3NlN5L3kzOHJycnU0c2ExY3I0OXFETVpnUlN0MkRHTmI0M2JRaXgwZzVIY3JjRE55K20xTGlPYS9kWnZKYURQTWVuOUZTb0FZYXNjM0x1dGhkWkczWWcwU2FpNm95UHYxcHVXKzRYNHR4VlpncnV6MUR0OGxoR3V1YWRGSmd1d0FUVFp4S2NkUEZ5cVFWN3VvVnZvRHFJQW9EN3Y2NUJuQ3VDZHBvckZiUmlFUG4xZE1lRzgwSmxpaUNPeUR3NTZma2tCWEpNQU5wb2dwNCt0dHpWMW5Wa1dPbmVMU2dHbWU1U0gxa2Z6UVlXV2pMNk05SENEMkFPYVA0Nk15UzI1b2JGU1ZPVmdWT1JRN2Z2S0lRc0xvTnI0L2lYVWhTTkRrREpOcWQzMndVdTRXS21IYWxzM1pBamNTOTBmUm9ZMzhtYTgySG9MWVUwdXhTSXZOWFV6VkhTMTlmWVR5SzhMbldnSzlkb0tiNmZsUkdHL1FUcGFvOE16bEg0bSt0Z0pkMS9vT0FWT1YraWpwZEJUUHZlb2dic242dnhYNkNEQU5jU0puZHRlRCs0YkNwQXRGRlR2T1QxWi83RnllMXVWZCtZWFhOVHFuYU04RnNSYi9Wb0JvNm84UlE2KzJub1BSallLMit1bjV6ZXJVSVZlb00xV0ZQRVJuYWt3eHJkbWRYUGYvTDVSUk9kRXdSZ3NsOXRyNTZFemd2aytFVHArWVJHWnUwYWhzZVB5c0Y0SXBYWm53YjVXSUNhdjMwZmF0Zll4YWNZSkd2MjhzTkNNT0VtYUJ3d1hlK2Ywb2JMS2JXaXBya0w4dTYwZUtKTkwyc3NMMXBpc0hLT2JoUHNpUGxSMXVzWitnWE5OR0ZidlZhZ1g1SkdDNmM2NEQrbjhJUkozbEFSVTAzeWNGeE9xMlIzQ2VHOU9ibmZWb2pMMFdEOW03ZlZpUVJTK05maGpTL0docWk3WVJpOHRSWDFxK3NQSkc5aGFicytzM3Y1RTBXdmx0akdodUlHSXF1ZGY4Vk9VL0JLZFk2amNtN0N6MkFHK3ZhZ1NweDU1ZVc1VzNWZEQvR2JraGlpNGY5TFV6RVlldXFuYUcyMXVGcU1RNGZVMWxGM1RaSVhxbm1BL3dwVFA1NENMSEdNYUxPZi9DZGQzV0s5Z1crcjV6WVNMVm15YzI5SWJrVWZ4UTNDeklIbWFlUDVGbkJySkRlcFd6UlU3VENET1lQOURsYSsxK3lMeVl1T0RIUnlQdW9Hc1hkLzB1RitKRDJWdEx4bzJTWCtsVGxPb3EzeHMzTENPN3N4SkRhajNrWnlIaW4rcEhUZmVOeDNENUxqY0VjL3c1Wi9Jd2tlbkU2U0RlRjNjblJXWUdiZWs3dmFER2xDTU1rUUVlVk1ySnhXakVNVzQ5T2JpYXF3YzBvcG5mb01pVXZGNnVyTUVCOSs0b0F3T3VMUWNDWmVSY3R1YUQySnRVZmNZRjVWdVdyM1llZG13bG52NjhuZDBHY1QxU3VVT2x2SlU5OTRWZDJUVyttL1Jpb2luSjZkNmZQUElSbGZtM2RxTlNEaTgyWmRjYTRKQ1BCdXQwQnJIRzBNQkthUTZYSGw1ZXFEdnI4YWFwb3R1UmNxbDFuM2ZTcEVucTFKK25KUkdKRm9ldnZkeDNCVjVkNk1ycGlQaWE3ZThDbVdUeWxlem1wY0pjNG9OdWdVS2wzQWs4L1pHbmtIR0ZyMmNVMXpVUEgrb3o0WTNUS3pmL29HOWlCaFcvRlEyV1Z3YWtxSmFYSUVGbGRJa0dkS1pHSW44QUdkUk5Qb3Z2ZlpUQVpjdHl6bEplYS90OGlpVkUrOG40aDdsUHBxTzZGZVBpK1Bic2ZLS1lYanZVRG5QVmhqV3Zhc2paenJCOTlRamp0d1g4MUx4M2txUkVsMjU4TW81Yk1wM2VkVXByK2RxUWk4eVBKSDBJeDl1RnJYeW5XV0dVZkc5cGtpUnhaZmZZTzFaemd4L25FR3JHYjBYaGhtK243ak1RbXBHTHBwU0JlOWpia25jRnV0cjhRYTN3YnZpYmM1dmg4cGhJUEl1dnV1UEdyUFlXOTUxelFuZXg1ejdsOXk0eExWVzNPVExLaHVXTW9qTXhhYUJyMW9MamxVOXVoY1VUUlY0M0haOVJMR3VLandiWER3MmFkNkYrVXBGbXR5enE5WkkyQW1lbFo2TUxGQWV5b3BYdityeHhueWZTTS95bWdUTTU3RDNrcFFSYmkyN1d4Mno5TEJYclo0WDBtaTFMQWErSW9RdVYxcHEvcFYxOW9EcFcwRGpFVjFqamFNRnRqazhuc2ZkVW5QU1dYa3c0MGNiWW9sUXNLeDY5Q3ZacUVFN0xOdDRadVhPeTNJZCtYVWR3TVFlb1lCY2c0RXFnVUhOVk9RbDdERlNJTDVMK2RVaEZWNVJ0aVhYZEtBUU92QTFYODVRRmJyeXZ0K2RVZE5RcHYxYnA1cUNzbmZNdnJ6VzBRMEJJNjlXeGlGcVhvVlMxWDdiK1FFTnMva256U3NqYWVTR3c4MnBDSWZJTis0SXhqS0wvcWE4ZWdiTmQ5WVlGL081Tm55cDQyYkJ2NGkzUTJ0RXpVbzloT0pWM28xM0xIclcxcjVTdlJIZnRpUThvWWlTR0NTNWpqSXNQWUZRTHZXZy9CRGFxbUlTdUZOVk51bG9CWDNuYWNIaktMeW1ib29rcHdhb3FHU3RkTERZZ0NIVTB2UG9ZZGxQUTEvMEtQa1NuZVNoRFI1ZGpmeFZxd1RRdU5GaWhUbnZXN1JwWEhQa3VESTlMdHg5WGFqY2lvSzEwMVNrNkVFRkp0QnpVeERWaGlmdUsrRUpySERZNm1Dd1BTQUtwZWxZRFkxelBjT1hEeXQydk5jVVZGb3YxSlY1S0k0QmQ3OUU5ZVhKSmZ0VnBSa3lHVjBadEc0SUtva1p4TTZSTzVnSTB5aVpaazB3TlBvN3lUanpjSGg1SWZCbUZwUy9FVU1qd3FDc2c1TUFHMjU0STlSRUdCY3VjZGNVRm9nUm9Qc0ZuQ04zQUczTXlSU2EwQmVZNGVBN2RCcWg0b0Iyb1U5M1JsODZXSk9wYS9MVnV0akx2QzllM0pYR0JOYzFlc0ExbEgwalJZVnljNkk1NTRoWXJ4UFZib0RnZGVyc0FDcnloWkgyekxmMXU2N3dQY0QxNnpnL1ZPRmNuM2Z6K2s0Yy9taTVucFBVZ0M5TTVaYVVvOFkzVVBBYmFzdkYzTWRTZlZydjVTckxocmJXM21wUC9Ra2Jkd3M4KzEwdFZOVVNsaVFodnVJS05zamNLZ3hROUxoV3BscWpzNzNweTc2dU9wQVI1cjlielA5b282bGNiUFJCZ2x6V1pQeFM0YXFuUVZUZGVIQWRTcTlGOFRxYVJ0SDgvcjhFOXlZdUVUekdpdEVVT1NMSUpmajVYbmowOHhZOCtvaExOK0M3Q3FyS0dzb3o5SXVVbWhiM1hrMkJ5TU9BUlppZ2pYZm1ZVDFxdlY1ZGlTeDRsa2Z4cnhJT2U0T1Z1TytGZzZYeGp3VTBPdGFVejkrcnpaUHcrcG0zUWNkZ3lGRXJaenJKZno4dllIRmhyRUFQekt4V0FWRE11T0xTYkpUMWpRSUoxa0VVaG4wakR3cjQ4NEY0UFY5SWs5c1V2OGNGVncxeXk1cU9Bek94d1krU21Zb0NFZVYzd25odkNrOFJrZFRBV0Z3VUhCa25GelFxd0JmZm5nd1FlY2R1SzhGY2VOWGZORzliSitOaTZQeGUxQ1JEdGF5T2xTOXJMd3BHbGY4S1RlL3E3ZHNlKyt0NTk3eDczcnU2NkY5ZTlOK2FzR1hjZWE3QWw1bWRIM1E3U0xhcGYrNkZiM2M5SFVTdTN1dTBGTzlxYTA5cWVMWFgzbktUSklxdjNyN0Y1ZHJzSjkyUGdIMGViaDFVS3N2WEErOFJyYkR6NXMyYmgrQi9tQVVxK1hYRjRFcG5SaGdtY2JMVm83ZEhMbzU3Q01ybFhERzcza093OFFMcmlpbEtjejBFdnAzb0VNK3VIZ0tHZ1F1NlloN0tZbDRQSGZpNHJDOFhvMllNNDlyQVA0L2R0M2xkTW5LcTRZcloySGFFbStoYkp6U3RjL2hQdEEzWEVCUnhGcGh2d2doM3hIemFwb0g5SGhVbU84UDEzdkFmRDhIWEx2Wi9TRk9NTW0veXR3d0luWmp4QWlZSkdSazJZUFNZU1Z3dlpoYVY2blJuakE3aUVMYmEybjY0c3hsbkM3R0MwUjhUZTh2b0FaTUdYaEFuT2dEbnh3QmI3YkFWdWlWc3lTTzBFWDhEcU90cEV2cHcydFZGM0ljYk83aGl2bkZyMnNIRm80MjYxYVBUa0hwVE96eHpHbkpGTCtWSm15dm1QeGc4LzhQY3V6WjV3WVNQN2ZoeXhqeUdXNHdwLzRxWmJSZ201V2pueklnQnRtNTVnY1A4TCtQcmllbmFNYU1IR1dPNkhyQ29obmpBZk5peWFoNmpCeFlUMitiV1RtTEdEaHd2c0dQR0RZSEZ3SW1mTVJBRFhUdGpYSDFuTTBISVdHaVRtSUw1WmVmTUtFbDAwNFV2dzhTMXQvbDZFbGRQR04yeVlzWkx6dk9CNHl4K1cwd3FmdnR2WmgrbXdNS1lyZ01RN2hrUW1odTRIRHd2SGFEZmpZVkVldUl5RDUxYWQvLzcwR0UrTXpSalp0NHp2ejJRc29NUG5UUG1vYk8xZFF2L1NpTUxQZjJkK1ZMcDlIL2Z3bTRSN3NWSE9zU2RuUHJ3N1diMzNTZnpkck43bTZTQmZYSlNyWjNsNEIrbGljdmd6czZZYlFqSS9xTWRnLzNvVzV2c3NJVVp6eTdjMkl4dW1uWWNuN2ZNUzA4VDl5dEFCRDk3KysrdmdnLzhqV2VJZjhlcEZiWU5nNFlvcTBkK2g5R09qQkhINGR2UXM4d2ZNZ0lFRmlhbjc5WDlpemxtY1FWTWxWdWl4M0RoNGRZN0lIRnd2cm1Nc1NaUzhGR1F4b205bFVKZ1B5OXovbXE1c2syQmpVZDZ3K2lSSjJ6RE5JcXZJQ1JiMUtXSHp1OTR3SHd1VkV2SUhNamJuYjAxNEJ2Z3hja1pzNGRzK1BlMkVWcTdLL25YR1VQcTArcFkxc1d2Nmw2UG9yaWxlOHVPUUpqNTltdTcyOXFXcXlkbUdKM2pYK2RlMkFxTGN2b1BuYk9IRGhZbFdKRGtMUFRzQVpWMGJUek0yUTc2bzZUVnNpMldoTWZmSXc2RzNxNzNDU1RDOWs4Ykw4bDMzMlAzOERpK0h0V2g2OWpKR1VOMWVRYXBHdjZEeWZHTXdZU0x2dm9mNW1NQU12S0VlUXloSUl3Wk93N1BTYVZoSW9mMUJBcGpwaXh4ekpoNndKakFodHBnUkRSRDJDSUdubWt6WHN4WVhvdzZPRzh1eUg1SzdHMmdnemRFK3Jkdk1IbVpoRnVJbi9rMzVPbFhML2t2NWtLY0YwQVY2Vy9JakVKZ1MvYmpGZk01MzVrVGF6dGpHZ3M3cXkvaXkwTVFwOGJhTmhPNElaOGZVTG5uaDg3VlE2ZG1DMEM2Z04raWQ1VXEyTVVyYkpLUjk0Z2pQblMrL0VXYjl6TFo4WGV5VjQ3SmxmLzcrQ2hpQTVqVWF4emdMMFNlRjVQODN3cUh2b1lkL1AzNUFLMjB0bXdwVVhyaVZyOVd3YzBMZzFQQ2ZyYm5kamFPYkJPOW9VZS9ZbjQ3WW1QWHBlR3IxZ2R0N2EwZHRLeXRhSFJ5Y2ZlazFUTitCelBjMm0wb1MvYUVXbk9rYjNYZlR1eHRqcmR2bU0rNE42eTZuakZiKzgvVTI5cldGWVBjbGJWV215RGNCL2lLZ1BpTVFXRldPTlpEcDk0UW00WThWa2lvbHArL05OdFdMMThvKy8zdDkzcExTbWR0YTVWM2x5UmU0TVQ0S1VQYTVYOHhqQm42VVJqWVFYTEY1SUREL3hWYlNEVkczQXR2MlVPbmU4NmVkekVIeVA4alBsTDQ5cWlUdFBxRkdRYUJiVUo2clF6ek5WM1ZMOVNBbnpadjFHZ01UOStkMGNMYzh2OXExeVBBbHZoUmJSS0k2eWVlcWJlc0NScXM4TU5TdUZRL1pwQ3o0Y1FrbUJwMlhPV29RSE0wYW5Yb0pnaU1rdkI1bUNaUm1wVElUcEF6VGR4ckpLaHVZWi9YTzNzclFZRm1lc0MyOHU0cXdxVXBxeWxheGUweHhZNnFYZWN2MTNFWWZFS3crQmZjbXlTTno4MHdzRHpFK1gvN1B6Ly9QK2RKRnRudjN6OTBpb2tzVWtSQ2p5bDQ2UHp5Ty9ucVh5Y1hNdFBqNUhxN0RiZC9seldNZFFSUk9IL2ZqbVBkc1dzTEtQR2lIQlI3VzcvbnB0d2NIZVVINzgveDVYMm5yZm9oSy91cVhZUGF4by9lTTZ6OC8rVTdCb2Y5Z2Z2MWphdDZkcmVnYXY0anFXdXEzSDhVUC9CL01XbTFyZW83YmRMM1g5QXI5K2g3MDFKalFYOEJJVFZYOUtOMjUwZlREN2JrdnVkK2ZDckNnejl3QS9DMHZ4UFF2M25HUjZBTXpXYWluS0UwaDBKOTNOcFJHSHRKdU0wb2pUTGRBcWphblVxVG9MWEhQRTJBdm0rTmZuOU1zNmV1WUNzK3o5OFYzK3d1eUFPVWFwb2Jha1VFbDJFK2YzN0R2UDAzZzQwbEpyR2ZFc1lKN1poSjNHMllPaTd6WnhyQzlrazRqY09BQWJhK3MyTW1EdjNDallzZ29wdlFXR1BTd0k1TlBiS3RNMmJ2ZXFiTHJFYTNNMlpySTBQK25QbjMyeTlmNkhFdCs5RUxiT2FCdW5JdmZ1Z3diNmhXcU4xV0R4eWIrV2xqWjJmTVQyZ2x6TlY3eHJFVDVqdzNPQnVkL0FmMmp0SVRMTTlNbU9yQTNpUGo2akcyUnBpZnppUHlZMk5uekpjdm56L2pSZWQvWHpIbEV6ejRseTluOEprZFdMVis0Wk0zWDc0d2pZZlZaaitSQWEvZU05SFdDeExtdkRSNHozTzc4THl3ODg3ckJoVHowSG43MEtsMHlpVGhTdmRCYTA5VVE0eGQxSXJvOXZnbDFabzJvNDk4UXplaHZxelkxVWMrcmJTaHZxM1oyZWhyNzVFSndqcWNLczJZTDE5Kys3MTFVekQyblA2MHBMYWNMNVZUemxIc0hMNm90SzI0TW81OGdON1d2cUw5Y21qdkNGazJrQmloN2tNbjcvQ2hVMEY0akVVUG5RS2Z2cHpBTzhvbmNReWlWSlBYUUxQNjJWOEx5WWJWL1pteFBJZDU2TVNSYlQ1MG1JZmlYbUQwUi9HMCt0MGNPUkNSTmM2Y1U1empvVU4rSVg2QzUvUlg3eVJ5VDRUVzZPc0grdmtVUktoMjZNdnpYMTZPV0g4N0I2TWRoLy80RjcvQ3Ywamc5bzk3OGY4cTl5S09GQ3lTY0d2ZllsMjNUZmx1Q2JPalVCV3RkaS9LbnI1Rzk5YXQ3SVJkUTAwVE4vM3ZUckxWaU1uSHgyTjhJelN2SzUxOWY0QldKL3ROTVAxK1U2WEErbyt4OVkreDlZK3g5WSt4OVkreDlZK3g5WSt4OVdwamk5VHUvN0dtMXZjeHMrTG43Q3c2dC9oSXk1Y1pPNmZNbDlkYUhFZE1sOWQyODNxejVhVkd5NHRNbGhNR3kzUG15alBHeWl0TWxlcVJ2eXZtNGNTWlAzcVFyUTBIb2RhSWN4QzNZWWd6d3VJc1R6ZTB2S1JJUEVRL3pOUXdNamNFTnZyTHN5QU1rcXhJQXNUY0c5aG9YMGh1SEU1eW8rQWJoOFVKcnVJWjhQS0U2cTE5QmkzcTM0OWJYc1d5djJlMGhqcUYrRU1ETnRTZWZaZVl6ZmVZOTdQQk1XekQvS0JrbWtXOTh4KzhBNDNGZktlZCtKN3JPTEVqaEIvczlXM2dCYzRaODNJWmxhZU01akpLRE9KRUQwejdyRExEUW8raFpQVTU0U3NQRDBYSER3K3dhektMZnlHbTVJUkozV1pERmtTaDIxKzlQNjN6bDkrOC9UZXoySGdSNHdVN0hYamtKT01Wb3dlTURUZUtjZTJ0VFE0UHhra1lNZmJPM21aRUxOSzJHeHFmU0VzNGZNVyt3cFBiZUZGa1c2MHZtL3BqVXJNZVlDdUcrUW5waUhCMTdWb2pia1cwMkorM3RtTS8zZXFKNlRJUG5mLzNOLzNOb2Z0bStQdlB2NzBodi82ZFAvcmwvL3dFOVJyWTFTKzF2aGptcHovZ2dMR2RsRXZBMDNqb0pLNk5BTVo0TVJwUlp6N01Gd3lBTW9MNUdZUjdlMnZxc2MwQU80RnJPb05hcUpmZ280QnVGcmwyRUoraHM1NWhFdjlDbVc1NFpCdkVObHlLa3pBL0F6dklwL2V1LzdVekJHSGdvSE1yZWdCN0tTMzBvMFBiZjVLT0NzdzZyOG5zcjUwTE9tTVRQdUpETktoTGNrYWJTb1ErTWlsWGp4dXphc3JacjUxWTNoUGpCWGhHN2ZNNDBYdU91YmozbngwN3dmOTNYcXJiVlRjRVZLNHJabTlMaTlvVUtBT3NidFJSRk9mcWNibFJMeU83NEJnQWM1cHk5ZmpHemlwMlNxNkczSHUrSFNlNkh6MTBUbEpSWlZvVWZLZ3VFUW5GTFhBb3Q3eXFrdjJDbE8xWGdLbCtNcjJVTHRUcGRQaXdZbDJVbnJreW1FT3c2VTErV0JFMVExOWdEd3h5a1JVNDE4cUIwZWwwWkE0eDRUNklFVlZReDhMMWhQRVNxS0lCYjJmSGpFN1k3NzlpQnVoeDlaUjZ3TmhQRWZCTUx5SGFZSDVLbkRyL1RZNlc2MVlZSlRZK2YxN241TVMzbG5OYlBZb2c3SDdlMkZsY0lQZ3ZMK0FLeUJoOHZhQnZWYmlPYkVUcGhxdjVEOXA4QitXTWF6WksweFVJZVYvUnVxcHBNdytkajl2STFZT0t1NjE1aUFYNzF0b1VoYnkvNGxnTDZlK0lvNll3Vkd0bVhRWEJxSldSOS9Ua3FsWlU2NGZWTmpWSUhnWDBOMjN4RVUzdStGYm5ZNy9aN1A3WjU1ZnRzMjl2SFp2NW1iaUFFbjNyMk1tY2tySkVyemlLQi8vSmg2NGpSTGtGVUt1bS95Nk9ZSDJtL0Jsc0VVa3UrSjdpSlc2WUp1Z3NxeGM0c2hkNytPelIyWkdTTGdGVVAvTmlGekh6NkFVNjhBNzJ0aHBGd0Y5ZE1aOGIvVjR4cm1kWmR2Q3M3SHo3YjJaVVl0YkNCcllKeDkrVENldTRCZ2p6cUhzQXMydXZVUEhqc09EUVZQdlNWK25ZQ2RRV21TTFpvSzVGSSs4NVpMc1Zkc3Y4aDFtSFhzQWdkMEREOFZoajJtZk1UMVZIK3RYN3NpUDZHNnhQUVlsZUZjcy9OZFRxbitJY0NMa204ZEJCUUpqbHNocWoyREVKbmVOWkE1Mm9xZVBqMUhDdXBXUkIvb3JUM09ZNWgySEpiK29HMlF0RlBNVjRzSk1jTVEwMDJZZU9IWWVJUDV6YmNkanFIUGNla2NaUHJTa09tWi9wTHRDNUthUTBWWjI0eE9pRFJGcVBpOVJHcW5DT3ZBZkpmcnlxUnhTcmk4SVRLS2ZiY0lUUzVqeHhiOUhKRmppbDQ2Z0lwczRCVUJHaDloNEkycmQ5WEl2TU5MNGZiME8vbHNrUW9qT1pZODhHVm5IUWs5TDN6cGkyd2syMGVYN3VKYllmbnpWNUFKNXNRUXhmNkFuVElxV0dIYzFWVVJHU2IxNlJIa1h4MjNKWkg0cXV2OHVTS2haUDVieFV4V3BwM2RaY2JGWHh0eTF1VW1mR3IvMjdmRnBFa0V2NnFia1JmTnMzN0MxeVZFQVpVWHROdU5FMkJIYlI0cUVUN2dOc0t6OTBiTXRMUXZKNzU5bjdOaHVheWVuK1o3Z25Zb3pZWlFSSitaZkdJMlQvL0lSSC9JV3dnV0tPNzZFOE0vV2tmUEp6NUptYjZrZk1ReWVOOCtrNTZFdzhraEk0d3MvOEIyVlI2ZGlTckxHT2RsdXBzUGlLVWRzMUlPWnpteWVjQVA0S2lVWWlDNkhkSG9RTTZlNUZodHBmSFVzcXhjSzN4NVJvSnR3ZVdtaUpPbFdDVHBVWVVZMGoxTGhCSmI1RExmL2haQzNEYWpnRWcrS2hjOStJWWpBTkpuTEUwLzZhS1I5anlZVU8wbVJkWHg2Q3psbG5sOWRwN0ZHbEdIRWxUYlRDenBmL0x3QUEvLzlLVS9uYW51Z0FBQT09
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:35Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798502315"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 3ILRHLTOO2QHUXDU4XB5LSQTHQPF5YDFI527FUZZTS5CT66TRCAA
    zaentrum.io/values-checksum: 0c6f4116870e4c827729955488a3c342
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "715"
  uid: 52b92fc9-027b-41d2-93ba-96e9b6d6fb29
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OWFZK2p5SlkzL2xWSytmS3Z1dDJBMDlYbGx1YUZjU1piMm1RWnAxbmltVWNqRmhkZ0I1aE84SUpIOTd2L0ZRdXJ3VXRWOXUyZVo2NUdvOXZsaENDV0UyYy92L1BmRDdFZHJSNStmempacTRmUEQySDhmZnZ3KzM4L2ZBL2YwK3kvdkZVQ3QvbktlL2o5Z1dPNEwvOWd1WDl3WDkrNHdlL0RyNzl6di8weStzSjg0Ymd2ekJmdzhQa0IybmUrNEszZ0tzT1A0bitrN251WVpPRTJmdmo5UVk3VHpJYndrN3VORXZUUXcrZUhOTE96WGZydyswUDVpYzhQOFRaYm9aKzA3UzViZmZyVlRzSmZrKzE3WnNQUG4raC8vR29ueVNjNzlzcC9wNnNzQzJNLy9kWDJ2RzJjZnNxMm45QmZQbjFsUG0yL2Y4cUMxYWZGNm4wZnVxdFBKM3YxRHpzSlAzL2F2bjlLVjltbk1QYmZWMm42eXlxMkhiankvaU43MzYxKytjLzRMVmg5S2diOWxOais2bE9ZZnJLelQwR1dKYi8vK2l2TC9mWUw4d3Z6Qy92N1lEQWFqSHFtOFoveEl2VGpUMkdNNStvR0szZUQ1eEtTZmJEUnR2eituL0VuTktsUGNPdUg4YWQvL0dQM0RudStVanlKQi9yUCtPR2ZueC9jd0g3UDBNRkdxOHoyN014Ry85MDQrZjNxUFNXN2owWml6czRFTFJRUHVvMno5eTJFcS9jVXozYjhUZjZVcnQ3M3EvZUh6dzkyRXVybE9Ic08vNUpVdjNpci9RbytmSDdZN0p4VjlldC83aGhtc1BvUDloZHU5QXZ6RHdaTkYyN2R6Y1B2OFE3Q3p3L1pLa3FnalUvNi81UnpMbi84VlgxOWUxNzhraDB6TkdPOHNJZlZJTTFrRVVieVpHaFl4cEVGNW14bm1Yd3lqZlNkWlNncE1PYisxR1JIa3pqN2JicmdFeER5TzJjdzkxL0VVVjUveHphR3NSdnBKemNmUWljU1FrZlVONDIvU3hyakNzcmVNelZZR3p1Ukorem8renhaT0FPZEFZdnhIbjk3d08vZFdBdWN5Y0d2L25zVXVOTFl0NHpoUnA2TURzNUFZU3pqc0hjNW5mRkV1QU9EMmQ0eXRJM0REVSt5cE8xbENiMDM5MStmeHI3RFdiNG5CbEFXVk9qR0lMRzRwYitLQkRnMWhJTzlPUGpPUVBiUk9ESWVSNEh1WUxZRHhqQ3dvaU1FVHl6anhqcWMrc2x2cTV3ZjJLYTJiZTNWd2MySEc0ZGpBOXQ0OUwrYkxPOUk2bDZXeUZwbFVVaWRDYjhINGZpUGFaejlKay9RTXd5ZWp4c3RVMW55RWsvMHlmeWVnNzA3bVB1MnFBZEExSE5aMG5jV0Z3Uk81RUV3ZVh4WkRWSWY0UFhqUFVQemdVNUV6d2RxVzdEZ1Q4RFVHSHdXT1grd0RBL0tJanpKb3NESVV2WWJXcC9GSFZrZ0xuMDVUZ0t3R0xKdWRBanBuUGF1T01vOVVVaW5BeFY2a3BZNGtYZWFjc0lHaUtPZGUwamViTVBib1RGa1VkaUJDYisyUlgxdDV6eGppMHZmTm9ZbjlLNGpDb3h0akhhdi90YVhKZlFOUG5VNEwzSENjVFkxOWR5WjhHamVpUk9wcVdkb1VKNG9YeXhqdWZOTUpaWEQ4VTZXMk5Fa0hPUHprVVYxQ3d6MW5kSWVYdXQzazNsNStPZm5EdUwrTDhRQnQvRXF6bjdKRXRpZzhQMkxuL0N5cU80ZGs5ODdrYjd6SnQ2cG9nYWR0emgxN3hsRFpqcmhuNEhKcDg0QVpvRDgrMm0rNE5mQVZCamJRTThLRERCbnFTeHB1V2VxREtJeVI0VHIxWUlQME95VzRtanpab3gydHFudDNmRHhaVzRxc1dldzBJbTEwMnZJNXc0M1FtT3VIWTQ5T053UU9qRzZTWkJ4Yy80ZG1Cc2ZVUkNtQkFrRWpxUkROOStrc2pnTUhFTS91YUt3Qm91RGIzR2puU2NLaVJQcCtYVENCeTQ2cFFtUGI0U2JQNzY4aENOS0hZd1BSRDJ5aldHNXl4WTN5bHh4aEtpYmtjTnhobllUYzRDSkZqaml3WDlkTS80MFZ2Yk9ZTDdUSXlIMURQMkVUd1Nmd0hqakRMeWQvTFFkeWFJSHZjbDRZeG5IVko0TUcrdXBqYm16REJiaTV5VSt0OUUzeVR3eWROS051ZFMrZ1RnQStZWitiSTh0UitqR3l2VnZuRnpqbUhqaUVzK2RjQWN0Y01XTi95SU85OFVjcHpHL2R3Y2E0VkRHQVZQYnk0SXY5MGtwemhQUFZZTnVOQXpjZU9PL1NOcmVNSVRNS2NjaHo3MHN4cUVjanJkT05HTGtTUUFkazJkV2krWXowMWhoSFZFL3ZTdzI5ZmtlM0dnVUFuT0c1K3VKZXU1RVFyNWFqRVBNSVNleUw4ZUlUaFRvNXJLdmlHaTk1SnpRdnVpUm5yc2MzRHZycmUrdG4xOXNEdTdBMDlaZmNucnVSWEFObHNMYTRrYXNFODlmSEVObkxFTUxQUEg1QzdwUlRpUms0RzNySXk2aVlKcGE0bm5KRXg2Zmt6dmdBNHRiZnNHY1lqS3MvNGFmbXk2WWJJTDJYd2ZRamRYRTRSNi95S0p3Y0tYWnZqNFhUZFFQampnYU9vYSs4OFpKQmt3dEFLTEFXRy9iOGx1dkllSUM0dzJlRXo2SHJkK2djenJQYVZTbi9lSzVZMkJGZXVxZTBIaGpIODloTW56M0RBV2RHL1JFL1RTTjRIN0s0VFhTOVZCYXhIU21Ib0F4dzN2aVJtaXVjRzJacytLNXZjYzk3bXEvRjN1RTZjUTJMRitSMUtNalFxYWNqNlF5YmlRd3dQQ0dtT3ROeHI0bndRTmF3ekxTMTI2a0I0Zys1WngvV3k0SnJTSTZjUWJlU1JaSE8wZmErSWkrWmNuTGJWT0RMdWFjVFk0blQvZ1RNSTdRR21oN2QxMnNtdzA4VWQyK2lVSUlqT09wK0xhTWVJSTAzdGtEUFFTbXNnTm96SHlZT1Btb2YrOGxEZEZ3YXBrYUxNWnAwdy81Wm12dmYvUjc1TDF5VDVFRVZyQ2tIQjdjQ0hKb0huUG0yVmZFMGNBSmgydkxSUHhwRk1zVERVbmpremRwakJNNDBYRHZVY25UbWh2K2hzZEJ4cTU0UVc2YklQQkVIZkgyMmpob2ZVVGl1QU05bTNKcVFPYk9uMnp4T1ZmZndNa3pHSDhhOGw5bFNXQ2RnUVlMYVZXOFQ3UXBIVW5INXJqa1BLbjJRR2dNeVJMTE9PNUJmbmtPV0tweUxxRlBTZDFhYnpLcnhpcnJMSkMwUFBpdXFlOFJUUkU2YWE0YmF3dGRjNlJhUjhuM1dzOVlYQUF0TGtQcjNYdVN3cnFEK2NkOC80eXUwVy9WZmFUL1BwUExiNzI4cTc3dlo5ck53ZUcwdDBvamtndlo1bitmOEVoajNXRFo4MlExeHFyTDF5WXRqVFBDbzBvZXVYYTRJV01aY0FkTXViVitkSTR3UXhvWXBhRXpqY2MyMkFCd3kxQ2VETEZlMEQ0RG1jcjI2bDYzYUZvY0FjdGdrZnpGejZHemNDSzRBeUxTYjhiSFdkaWlxL2FkdzdLTHlNcXp1VS9HL25ReHpxYUdHaUJhbUJwYTRxNlp2UmNKT2FKSi9Oc2dDVURQK0YxMFZ6dC9aRVZnZlluS055cEhTMW1lZEw0N1lmenBnajNaa3M0QXpCZllEVENPd2VxTllkM0RUODhEOFI2c2ExZ20wc21Dd00xYk9zb2tTRzEwVnlZSzJyTlFuaWg3VjlSekMrdDZjdkt5Nk5ydmNTWlBtSXlNSXpEZlRDeGprSzYxSzM2N01ML21QWm0wK1F5eTJzaFlicVRIYUc1dUROK0FvZWJBblBlZnFhbEF3TUdUSnluRHFhSHVuUWdrNE1Uc2dhbXQ4Wmt1Umprd3ZNUWRhUGxxOFhVSHhOSGE1dlFjM1FzUXdkaU8xYjNqLzlCK0Yvd1B6eGxFT21OeHdkeU5SbzhyWW9uMHpCbmZIeVFYRUYySDB3VWJvYm5hRS9hQTMzMWppQVV6NFkrZU1XTEFvcC91ZjJKK080ZmxjMmNRRFB0b0UvRW1PeG9oU3llY1RtUXFKd3E5Vjg2bUJvQklYaytONFg1cWtyRytJVjMyNStlZGdIQzhvWHo2d3JsVHZkU2tOc3RiNDh5cFhCMGRITzZZV0lQTmJvWDAzdkVQelNlM2pHRU1Gc2pPUWJLN3ZGOXdKV201dFJSeU1KZ1ZzcjN4MjRYenAzdFVXWWczM3hmRUQ5ZmJybkVML1dUK3htamYzemFDcXVucWZMNVVoZlB6SGZzZXNZZEVOeHBsNXp5Wi9EK0lJSFJFYlFFTTYwdlhHR1ErSUFIR2NiTkUrc3JUdHE1bjdiQ09aS29IeTFEaHBiTytxc2UwNVpXZ3ZyMEpveWROVjVZbW95bkxydmxUbS9NMUhOZnBZbTM5M0YwNkZmd0kyVHVVRHNqOUZjZ2RtRVpxRGd3TjJjaUpaUnhQU3c3cnpNd045Rlh3WTlibHNCMlZnUVcybndKM29BNmNnYktSdzJ2N2t2Q2FQcG92TnlQTDBFZUl6bGhYNHFFYjl0RFpqWFRnMGpVc09IMjRqUFFJNlFCMSs2dlFtUlJKaGRaQWdWaWZYUng4bTlPSFZGL0czLzlCZm5CWmJsRGRyMmtybitsT0c2UnpXNUZ3QWt0OTU0V2w3cFJjK0c1TnAzck9xVmVwUjNaMTZNZ2Qrcm96OEhiVFNILzBKQ1hRakNGMzRkdU13OExBTVE2RTc0ckR4SWswN0RPWXZjbDN6d043d3FUWmw4djBOOTdnNXlZSHBKT3lEckkvdy9HWGI0dnhqcjdmeDg4YWRoRVpvNU5PZmV5emlyWEFOb2JRaGRpaldkcXpuc0dHblhybmxiWFZkWWRPM1U5U0djdFVHTS9rNTloWDhiWkZ0bXNnaTRoSENhRmxxbEFXMlFRTWxNQVQ0ZDRKK2JXRi9WYkNPMWlNV2ZRM0o5WVpZTTdPNW9WOUhNOGU5SjdPK2JFODRRK1dxVzBSLzdGRlBYQWtiYnZxNUZOMEg4U0E4YVR4MlRoSUo3T04wUWJ4RVljYmJ0elQxcCtkNnl1UlpjRFVNeFdvaTBFT1RIWHJjTWZOYXpnK3ZqNjF4cndvVzQ2SkYrazdZS3FucGFUc3JXaDVUak40bnJ3RXpIbW5USENwSEpnaW04czRNcmJVdlRmT1FHRkttc0hmb3I2NU14clZFc2ZROTU2cElWMXc3MFRhNlRVY2N5M2JJZ2VHc01GME5WQ0xjLzdoODNJalBRQVM3Rm5mS1BlZXFPMG1GYjZ0enJ2UDJBWUxuWUhPMU05T2JaMmRHK2tuWjREMFVmMUU5cU51QzVYK20vS1pXK3lpSHZ1eFp0OHBhQzlaTjRMTWFpRjM4Smh4eHowQ2UwZlNNN0Jrc1EzYnNpWGJkN0gwWTE3aEdaVnUzc2t2eUxjSzNXSTZBSUViamxMYmtQZXJTSUM5OGtKQ2R4cEdjdUV6TmZsZUc2eVFZeFluckcxeDJVVVhtVFBRZDU3QUI1N29mNUVuSTg0eTVUMTkvdkk4b3ZtMTlUT09PYjdsbTUzUG5kbE5rcEo0a2NDQXBjcjM2dldGSDFGVWcrbjVkNkFuenZDYWtGMDhwZmZxalJ1bXE3ZXRqM1J5OElNeUVQc2FpYjVVbmJsZTB4ZTY5Qm9wTzZlVEJZdm9PTElOTnoyakQwNW5ySHoweFRLVys4cUczS1N5cEVETDBMNDUwUkhwSXpnQzlqTzJDWkhqcFMrclY4K3YwUmIxalIxOHh4aXhUcXpOQzE3VDBFMnBYL0REOTczSEwzWkdFL1M1aTNReEtKLzVpVG55bk1NZFdjZlFtLzZnMmg2N0F5RzF6WE9mNUMyOEE4bE1sNE1uRC9GSW9lQmJhbW9ac0VQSDVkZU9LQ1RPc3RnRGRCWXMwaVd5R2cxMStBS1BKMUNMSUJQZlQvc2NydkFYVWM5Y1NSdHFJc3c3NW5XeXpRUytpVEN6emZrWCtVbVE3SE1mYkJlUHFmbjF0TXh0MmJ6QVlBK2VCSjl0VTBhNlY0ZS85elorVWp1SE01dXE4SzI4R2NLaFkxM2RmdlFGMnh5bmQzMTFmdEx5cDErYUkzMm1wVGRRWHVLcGxqbnUwSFc2WXk1VG83ejd0L3VveWI1MitQdWJkRUw5SGk5bmVuTUVFc0N3Z2R1aHUvVEV3ckx6c1c3MG85L01wNnQ1MSs1S1ZweC9hNjhMMjduRERxSGpQOWYydTRoSm5ObGRyVFhFVi8wSTJYUnhPZDQ0cjlIckpHS2hKd3JZWHNTMGU0RUd5amdrOVhFVXRtNzlOenpIcUlvN1dkenp6aXAxMzlJUDFEUDNwR3V0aFMraVRrdC96aHFwajYxbm5adnplR1pTalZubUVneUhTSmR0clhkWFcwOTV4OXY4eHlseUQ1QytXOC9Fd2JUTFpOTjVFcmdpTklDcG5IQ1dSc2huRGpkTVBIR1UyOFl3bmtZcTBnUDJibzUwWDZZUjEyM2tOdmgvYWx3WFArT0pveGVYRysxNjFwWmFoZ0lkYW1PN0F4NWFXTC8rcytPay9CNDhzOUNUbE1RYXFJSVRhUWVIZzd1YXJ5Q3I3TlBpdWNvT3RzWFJ6aGtvTXpwM29qOFlPRGI4RGd6OTROSnNHcExKOUJpN2VTTTIvOUxVRFZxMDd2L0hmL1JreGdRcm1LemUwN084bUV3V05RalFmaTdHSWRaVkloS3phdVdHSkk0aHhHQXgvdkp0d2VmQUZGamJWQ0NZakVNYXcvSnRjNGI0MmRFellBNk1lZGpNRENQUDFMTElTcnZLemNmaGF5ajdMNklTdU56U1Yyak03R1hCZjYzbllSUy95NU9BeEFGRXk1ZERaUC9wSnprY2I4cHZiTlN0WlNyTWRDTWNYS0hNVTBpcWpLbjZmblhueUpCTUpINzAzVVE4VllHdXFTZHVwRyt3bnpFNlhGd3JmbGM2SUptVU9McktnZ2drcThrNG5PYXkvOTFreTR3dHRMZDBMemJBQUlrVGxUWm40ZzVVRnBoeWlPYUlmWVhWdDN3NWdpZDNvRU0zNUJNM3I1K0Y3RTloa1ROVWpuSHJOeXRmMzZKNFoxem0vM1RsenFBMW9uMnpURDNGTVptV25Ua2QxR0pNa1JhVysxbnB0Uy9kOUZmNW1MQy9yMDZIclN4RlZ4eWRQTkhMZ2FrZW5jbndZSm5xeWVOR09SQUsyVXR5V01qWmIycytYMTVhUGd0dlM5Yjd0dHdnV2M5emVNd2x5QjJPb2ZlNGtMM2FGSmdRKy9PSmpOWDJpMWpkTzJILy9yaWljSElIM3Q2TnRFWXM3dkxkUmYvKytvY3NVSm9SOVpNc2dyMkxjOGFPME0xSm5OTENmZ3ljN2VnN0E1MXhPYmdCQzhJejNFaFBnWUhPMERzMWM4WWUvWVh4aURQcW5CanhHeWFWSlcwTHpJM3ZHQUpqY1RUN1VPS1J2cjlEL05LSllBU1FicEkvK3BmeXlkeG9sSUtTemt0Nnd6bytrbG5MY2s3RDEzbytFYVk3WTRqa2NZWnBZekhFTk5mM2ZKT09telRkVFVkSzRrUTRnL0hOTTBCa20zNTVuMnhqdUhZa2ZWTStHeXQ3UjlTcjUwZ3NFZDJSd0RPT09IWlgyN3R5bkxPemUzNzJsd0o0UW50cm1YUGZIZUNjTEE2WU14LzdSNDFoNHNRcWcvV1drT2ZkeUdOeGpoU1NBNFEyejNMOXZJTEd3dkVmMDBISlA5djM5K0JGczVEeXVMWjg1MmJ6NU4wMmhwdlhrSi9qMzAyVlFYdXZSNlBVTTFnNDU0NkJiVEFYODhXSXZMNHZYNnczTDBjTW9DTXlPNWZ6OTVXZmJwbTVJdUlmNnZBMUpMS3ducWRsR2VvYW1PcnB6Umh0Z0RuN0lnc1pwcGR5ZnlKaGJYSDZ5V1hZUFJDWHJmTlRGc2p1MWdkSzRvbjZOeWRTSWFZNXZjcnJvdkdHMm5ocWl2akpXMFAycTR3elVBTEE2VThPdXVQTUpkMzczRzVvK0MycERrSjR1MzVxeEJySzc1Ujd5NVU4ajROZndPSUMvMEEwV09RQ0x2aklHY2cwczFpWUx4YVBmaXNmRlovWnRIbWVPM215M2ZmZksrRmc2MlVXOVMwMDl3Wk1oYk1ORlY3V29ZZFZmdDZ0TmtJOWo0OURmQVB0bTF6dzcydTZIYzVEUmZvL2ZyOFo3NmxrUlN2R1VQaXk2ekVDVHhSeXdPbk1rdjROKzh6SHQra2Fyb2pqRkVVR2U3R2ZoZDVlN3QyYkNIZjJBUEVKSk9OVktFOW12cldvOXBiTzE4ZTVuK0xjZHdhSXZ5c0RHOGRxUmh3d2xkdzJOQ2cvWi9wOG95L2VOdnBTMDlYdlMwWmY2QnY0cE9taitSdXJMQ2N4a3AxNmJwdmFjSTd6b1BSSDR2dm5jODhZOGk0ejNEc1F4d0VMM2ZYbFBLZW9rdEhPZ0lkT3JHNXRBNVMrTkJDcmtodU5XUGRwNjZ2ckpUczd5VWovM1RzR1pHUnh0Sk9mUndkZ0ROOXNFVWJldUM4WFVzVzVPa3RKMllNSXBtWHNRdEtHcm9oa3ZNSTZNWTZEUEJkOG9Ha0x0dlZUZmU0Wng3U0lQWlA0UkVMMFhwMW5IZkZJWmJsRzdtNHpEbGpHaXB1eHZmT2NoWXM2UU55TUxaSmNnbmtxVHpSeS80bitmYkFOOWIwMmYxK09BcVIvOEk0SUE1ZkQrbkRvUktNTjBGWG9pUG9hMlhib04wOGNwY0NrTWJ0NEZyWjlBWVQzTFF1WjZpczBUd0U5MXhGbm9YTnF4VUhDM25XMTVQVTFQYkFlOTZ4b3N0QUhYVTVmZTZhU2VCSjhRcllFTUFPRzhCUWhkY1RSWUluOWNEQUZoZ2MxVTExYnhwR3NlNzMxUVNTa0xvZnB0dkxINm9pbU5kRTJqdEFkWUQ5b1Z2aTlpUTlDT0ZpR2tqZ2laT3lhRHhaSXloN1JzY0VJc3plaGMyMzdsNUJmNGdvSnBLOUtNeEozbC9qQUU0TlRvU3M0b2g2QUNjODQxUDZiNjd4Qzh5Q2hHejc2T3BaUGZJQjFORk9MbklHU1RTZmpQYW5FR0plVkd6TGlSWVUrS0tJMWc3MGJNZkVOZWh6cmlaaDJNcExyelhmeVNid0dHc3Q3dVZSTk11RlpOenJPTFZNNWdjVm1oOThyL0d6dGZDZEpTMTJXNnV4UHpmeUl1azNqUkZqWFAwM2oydk9UMGk3UGtVNkU5T2JYa0hlbW5IQ3dGMldWVUZxdkdMSk0vakN0N1ZsbnRRdUwrUXhjaWNLNm1CUEpsNmpiSCtYKzd0QmNMQlBKL3dEN3RtdnpMbklLRTJ3WDF2TDlqZnhyYlY1SEQ5MVJnMlhDYzcvVnBXcWp6ck02NEh4SUVWY1RGWG03QjBTN2J5SThJWHNOMmR3a2hna1NOMVlabk1lTGJOWjQ3c3ZoZGlkMzVEaDdZcFdiMC9iRjFkWWJ1QkovMnhtMTl0aGdiN1dSY0tWVExmY1MyVHNndFF5dnNKa0NJR3A3SitSRHkxRGZQWk0vNFRxWm5BOWtBZkp2eTRQdjRIMjRmQ2VzU0ZqYkEvMkFkQ2FjTzJ5ZStSTkRYQzlTUHg5U2dUWXB2bHZaSEphdmlES3BLeGlvMk4rMnF0ZWZGUFBIZFM5YVlnM212aHdyRU5tNDJPY1ZiMEwwdlduek4xK09pejJXeWZqMGZJamVPZzVkVHQwQ1EyTWRjVW5mVjllMnFHODg0NGpXaWVRWnpydHl1TWR5ZkJ3RHdua2Q0OUF4aE1lcG9lMDlib2hqODNJNDNsamhNTFBNNE5rWmVPaTVqT1FBbzdGVXhqWm1XWlhYVE9jNzBCS0xLZnczQ2xvL2c2dnNjcGI2bGVqY0szdGVvZjZtc0JvcnVKQS9QVS9RdUVoK1Q4MXFQMTdFWkkvdWlCd2lubFRWTXhVK3JxV2twMDdoSzVCbVNiY01QZ1lnUC9nS3pZMGo1NjFGamlqRU5JY2hJL2VMNUhtQ0VPZW5Vcm9iWjRvNUd5a20wdXZJTy9Ja1lCeFdaWWdQYzd3dHgyMzVVK1J3azdSejY3dnZCbzZwamI3cm1WZTNTUnYyYVV2KzRuL25XMTlIZGtGQmQxUU9ZVnRCSEIySW5qREthYVZmaDB6aWQ4RFFOL1MrSlM0M3dyVWpZRUx2WGp4RHN1Z2tpOCsrc1JUVXR3bkoxYnRpeDJMZTBYL2ZMdlBCb2g3TTRnS0k1TXpybXJrZ28rWm5Nb3JjbGFKR3FNd1AzN3RsblZlZGhwQjhxZnpyTDAwZVdPTk53OEFSanpWZmhuNHFaSVRTMHBQZFNFRDJTMVY1T3FuVmpZa2dzSTBEcm45enBka09pS01NKzJvcS8rU0p4R0c5RTdIMStCT3lEWUFwVTMyRC9xMXh0dWg5Yld1YnM0YTlKWWRuOUZYbXliK0lpRDlXZXl4SE9MZnBKSWRsdmQzV2pmUVltSUZxNFJ6dGNmZ2lETDhhK2RCN01ZNTdpeE5TckF0TS9DL2YwYjBOeDd0R2Zkd3Q2eFNGSGMycE9zbVNuanNUdVV1dkpIbjNtRTVZZE9ZamtuK0UrUit4NmQrMisrbWdyTWg5SWZVTytMdVpiYW9uejlEemJ3YTIvNzVNU1k0RTFvTklGZS84Z3ErSzJia0RzRzdwSUh1YjVyaDYwcWFZSzlKRC9lOG02NWdOMzJpL2JROGtURmVJWC9zZ1FtZjQ3QmM4eXVPQ3hPSjgzOGIzYnJpWEpYMW5tM1A2bkJhc3pOa1YyMTVqRVEwaUc3N2hkNVVVQ0RqOThZMzZDbVU0ZEdZVFptaWE2WEg2cEkzQVpGN29mQXl5dFMxVEdiYjg5QnNiOFdOSnkyMkRMZnhzdmh5Vjd5RjZ4UHpPTWZWVWZwSVpSQlBUaHUrM1BOZStHTWMyV2IzYjJmYjlIKzg3dUVvN1NvQ3BHazVESzM3dHl1RmlhV0FxK05peHF5cC85SUU0V3J2NXFQWDdNQU5JWmFHdVVoS3UwYk5yYkEyelJFaktRYXVVWk1aSDVLUU5sRDFTRlpCS1ZITXo3bXhqNUZGWEJoS0plODlVMXRUMTljWENia09GZFl5NnVvcFR6cUFiS1hnc3dPbk10R0M3RTM1QXJ1TUJweHRhWE9CUmN6VndSVWpNY2FrMTltS1lPT1c0Q25TNUVldEdLblJQVzk4WVZPN2JvdWgrT2xBWnk5VFlycm44YWQvazBENExxVzBtMEkzVllyODRZQ29oZVVjL0FGRmdBSGIxalROWkZBNzIwc3VkZ1g1b2p6bU40TjZjYjd0U0RHdm53bEx4aHM0RUpNRDBUc1U3WHFUblZvelhjN2JuUU5SVHBHcVpIMzN1a2dLOUNFSnZNTnU3QXkzd0pMMXJQZ2M4RCtIRDlxQlFxeG5MVk4vdnB6MC9SYXpIRWZXUFBKZm1uSEtrU2dxTVozYlJCSS9Ed1hqTUtuMnFMdHJ4M3M2cCt1L213eHlZL043bElPTU1sR0hOMWZQYnRYT2NYanhESmJDNGpIVWxMWEM1REprb1hmYzZyZTlyWVdhYUp0MDNLV3ZkcFRTVUlaT2UzeDErRDZUWjNoRkhzWW5EQ2lWdHhNRFV2TytOdmVEYkp1eXBjRE5pODA2RWk5SnRzcWg0Mllwcm4yRlp4bm1heHEzelhCek96ckttL3E4ZFNUOGhVL255K3M5ZDdPZXBjeDl3MTdwb2lEc203bUNleXBKWDBWTEh0K1JRNlJ1LzNGUExVTmM0ZFZDYXBXVmFEL3J2SW9XSll3TVgvNDNINFd4M2dOV0lJaDJRcE9LWjVOMWl2enQ0UUF6TWVTcUx6WGxQSjN4Um5wNFNseFQrYlFPTUl6SUQrL2cxVnRQNzdpU29sLzlMWFh2blFXOVNtT0JJYlNsNGdwb0RRMkRBNGc0K3dTbTEvVCtmaXgyTndudjRVMEZmVTVMYWZoUHZkaUtkOGJoUmp0Tms4dUg3cXpTN1JGYzdZR29EWjZDODAzQlhBc3dmMnlQUDVEZDBydGZPcTM1L2I1UzFWVWdibVUrSTVseHMwcWxvenUrMk9HSmRUcWZoek9HYVFLSW9FSWp3UklGZ2R2amVUL2dNR0JEdE03Uk1aVzJMY0lma2xJTytreDk4Z09GVVBLU2FvckczU0grdysvYWpUMzdsY3RoMy9xNDQyblNkZjNOZisvUVN6RXU3OTRlcmhXbjc1a3NBZDRxVStwcDhxVXl3YVNTa3puTjlMSnpPVk43UHVobmZSMy9BQkRpY040M1NSK3dtN1R0VFR1Y3dEKzdZajVLdjNwZ2k0MUNBSW8ya1dpVU9OMXg0eGhGRGxudzM3eituWWcwZGZJdnlwMTdhWGp2Y0tBZkl6Q2RtMGM0K0JhZExPZ09hdTl2TkkvLzBiOVgrVGt6R1F0ZFpzSlhMQVBieUs5YkZKVmk2ZHhzZ2twMkUvMGdKUWx2NlMyNUhzQVAxaThRUGV2MGFEWDkzRVZjMmEraFlrN29QYzNpaStEa0ZaczRsRy9rczk5S05sTURLaDRGbmFsdG5vQ1FyYW91V2hKMlA2bkhsaGNNZEw4U1Vhem5wMWJ4N2NoZTBIWTMzNVppSVNaNUNoMUo2UWFIcFowQ0ZVaE80a2JxMVRRQjdHUkpoY0d0azU3dmlNWEJDbmlpZXNZYjlhRzZrazFva1krN2p2RXNUNXduQXduZG5pNk1VU0RndXZBT202NWZyTHZPQmxycyt4YldWUzdWMllqN3VVOVFxZ2FBaUJiZkZwUHVWWTRzN0poYVhiWjJCZmlLMVZXeVhncngyUkxpMnVXRHZJYUh4Zzk5eUkzMWpJNXFsLytzTStKT0hCSlJ4REt3WW85VjFmVHNIaHBZZ3dVVGVVOUgrSTRGSFk2WVg1L0QvcHRBdGxKQStZUmJYN2dUT0RhbnFobkErOUdVRnM1N1Q1ZlhrSitkV0pLeW5rY0I2WXJCM0kvaWx6WHluQStzNGliTEVpZVpmWkFIbmNrMFFqN0NOWWZ6Ui9BSHhIRnpQVFdMTkpYKzRaWjQ0Zmxya1VrZWpGTXl2ejhjZDZLRWQ2ZXNpTjJXNjRNL3lhdWFGQVVIclZzcThyUUxoc0NmWC9VNSsrMVFZWldUdXZmbmZsWi9VVUFOWEZFSWIxelZDNkE0NkVRakpuZzcwQ0VUd3NVUUFwTmhwSk01K3J2VFVaZEdOQnQzYU12bkFpdEM5MEhxVWJtUWNhV1grNGwxR2NHbTBCQTJhbGljejN5SFBvSDFwNUJHc0ZyU09ha0ZpS1JpeEVSa2Q0ei9odkpaRlBxVGJuK2RYSW1LeTdiM3F4QzhxYzFIWkt2OXpHbjdzUFprWGZCQ2llNzM4RStoTVphMG9RVXBzU1d1WE1QV2FOVTdsbmEzOTNxeHp3RHBSUnd5dVgyRXIvL1VCR3BzbjZobkpVa0RQVlhpdWRZUkdOOGRaUlJWNkFsUWdVVnVYdTdlenFwd1crcCtraEpZeDIxbW16dGppS0xmTmhDSUNGR2J3MTJZRnlhMmN3NnpRNkVnbXc2V2R2Y3dwR250d285WldlNmNtYmE5SVNLRUhJZkZIOXVpKzI4b0FnejA0b3NEOFhTUllmYzgvNm9iZEZnV3lrN0R2M2x6QU4vNjczNGUrYWpJbnB0VlBzWjRpS2ZmUjRaVWZjeVBTa012aVh4SDJ1TzZhYmN6dHp3NDc5THNhZjhETmVzSDlOQ2pjeEYzcnB5N0NYcGVwdW5jR0N0S09XN1RadS8vRWdqZi9rbTlWZjE4U0dWRHNQK1o5K2cydWtyL1dsZVBMT2M3cXJHRmxDd3l1dm1sa3NKRnFMczhZWWh6MXU5eWZoVnZ2dXVzWmVoRnh5U090MUJPLytpNnlzbk0rY01xTU9lOGtpOFY0Sk9QRGpmUTFSdElTa1Z3WVpXaS9yTHpjMzFQdi9ST3YwTVlGZDJCUkRlMFl3c0ZseXozRTJicXllQXpjeUtzaFpQTjdFUExJMGsxdFE4OWx3aHRJdVA3UXhiODByNWIxM05halVvZnpUclVRM3gxM3NoNWlHNitMekJyTW15azZPTW11R3NLVmhQODdCOGdpTUJWSXM2aUloVkNrSjRpanVIZitQelMzWG92bkE4STh4QlBoaXNmRTR0RDkxWHJENG4yeXdJb3FWM3dIN2Y3aGNNcUZNVnR1NjcvR2svQjMwTDArMUdQUVdTMTNWZ0VVYkd3RG8vQ1JDcDZRUG1jUXBIYTVVZWt0WTcyOWpyemVWVFhTOGthV3lLQ1ZEZVF4T0NNMGJsam9hUDExNU81RWZucnV6Q3l6RjhQU3M0ZjRuQldOT0xBWUg1dlpkQjFWcjEzVkRZVFdPaTFrVndKck9SeHZnUWpYM21RY1ZnaUZuWWdwWWJHSGxINUNxbytHUlZXYWZNNnZUcDQ0eW1uRmRGZldYZzRNRDY2ZVNRVzhQRkZXQnZ1NE54ZmIvWlROVm5PQitlTTFmUHhqTGgyZGJ6bndxc3JWK1VnT3IxVUFsMVl0UmxKclpQWU9oSFFhNDE0UEdVYlJ3VjdEcXVvYmU3T3JiLzBtU3lyME1NSlovZjBLeGJISU9xZFZpR0hEb200aVY1MWxINXExdWI5SVF2cnk5dlhMTlA4YVhxRzM1TDcxQllFWExTbC94eFVCZmpYbTdNczBIK2xMUmwvTW40TnZTM2IrUlgyYm4yYmg2SFcrWklYTE5JVVJNekV5NnV1YW9lSGdjVWk4WDhRMmtFbkdjWjF1UnNva09FTTBmVm5JU0Rac3F5eC9wc3B5WE1oZG1iSlZKZnJrTVhuQnZEZW9vL0FlUEFQSjNGbm1ESlFFY0hEWE0wNVJGZEkxUmxWNWpsRjh6N084c1Yxa1lIU0EyaGh5TmpWS2RBVnNyN2hyNXN2cjIzZzRxMmVEU2dydW5TSlB0SGRnYmxxVlZBMHZkZ0s0b2VLRVRiNVVaV2ZYdTFNb3NadVBSN2pyQUxaSHk5L28zbW9SbnQ5Q1AzMWI0RHU3dFRrOXRBeGxqWkVUeVZ3U2VSTDg0WEJ3SjAva1ZLNnFyNUtYeFkwVlZCT05vSDQvTVowODJwVlVIdjg5SkNqdElGYjJqbzVzMmlQdnhrcXd3cFZiNnQ2SjFNQXIxMUI5dTZpSXJmTWJWOEpSd0JQMlNHNk9DWWgwVWhWdzEvNFEyaXZIQ2RuVXhzaklNT3VsZ1NycmxkREE0bXIxWEp0UEV1UVhVZDhzSldXL0VpR3NyN1c0WTkrUURpU1JmUzUrZTZrak9GTjBGMkRNTXhlTkkyMUdKSVA1bnZtVVNFaTdVa2U3Y3k2MHlxQkNQeXQwcFRjR3VpY0doK0dMaW0zQ3B6YTlGUVRrblBsNlZVTG5YSXQwa3dYNnZxbHdsbkhvcEVYTDVBK2dRSlpGdnpYdk83VWJscGxkalRQQ2QrU01oaHZaeUswczhlWWFGSWxHU2V2Vk16Z3pmUnpLVC83aDlXbnN5MUhKTDBMNWFYTjRwWWlOM1RwT3ZWTVE0bWxsUmM3ZUdaQ3NaYm4xVE5HWnBrdmZrU2RLdlZOQVdFT1FEK2dkTGU1SVNDdVJrZXluSFgyNjFuM0IvMFg2aS8xakZYdkpOb3l6Mi8zSTliU1VXdSt2bnFvR1Y0UnZwTUpBcWFQZy9LMTlhYldVYnl3N2lSelY4NXRSSWJyUUQzQVd2Y0E2MHZ5YUgyNWptMGp2Um12Y1hQVTNvRHZraWlNa1QwNUluNzNtRTJsVXV2ZjdvUVpGS3ZDLzNsZGRveTlrRzVpMGtpanVqTmFFaGQxMUZyRTU5NFZ1cWdwdmZHWWwrbnBsWTQ1dldSczYyMloyeWMrdDRjK0tPRlgzMEsvWmJ6Mis0ZHY0aG1PN20xM3lBU0dub21nU0EyZ1lNS3NBTkFwV1hUUlB3cXloSFdUdFVyRzdBQ1pDb3Q0M0E1NXVOTm90b2xGNHhWUXZpdk82emZVYms1ZnFnR01XRjBBZzZXa0psbEt0cC9qV3JsYUkyUVluR1FOUlNCeHBFNTQzMCtGUG5xbGljVW9MYm90R1k3V3pvRm5razJFMWp4SlFEYXQzckJzcjBJblU0YklDV0JHZGdSTGFCZ1kvK3NQaGxHVVpRaXFCRkZwTmVVVDhuVDJJd013MjJNUjdxb05xODh6Wit4VEEwQlgxOVdzSGdMTW5DcmtuRkkwb3R2NWJwSFBBbEZzZ2pzVGxTSUJWejVzQzZlTG9IUmlQSlNoR0N6eVJxdkZ0dHM3dmdWQVZmQmZxY1FNZytqSm9lajlRc3lpZ3E3NnpUVzNZQWVKNWNEaU5CeEZJbkFneUt3S3FqZ3NyYXlZT1VzRnBaamNCVmJOTWpiRU1SRHR6N0xMRmpjTEU0UjUwQXk5WGdHRFBTSDNDd2ZtaTRCZXRWd0hjY085RytrYVRkQXo0cDVrQnRBWjYxYkt4bzVrQkJ0Y2Y4TmkxdVZwbUVNMjlBMWhsaSs0dVprWHo3bkhrQ1U5QSs0UUttS0x2bTVlQis3ci9IeGYyUnhsclJYcnVSQmlBSG91c0R2Zld6YURBRjVwQnRRRlRhM3psYk4yazBKbnloM04xc3dUZDYyMDZnZFZEN01xdEFhdE4rTFV6NE5IL2RycWZXcVp6RTNoaGNmRGxjRlRNZWQ5d0dTdzJPeUJXN3ZsYm1xbTB3VTJYejZObmt4bnliOHZsUzk5NTNkSklvOUV3cFhDZFhxQUIyb0NGZ2tYemxUcTRJQUJEM1UxWjZpQlFsL1pSRjV6WUN2c2FXL1Ewd3VCdWVMNFgrTHdGOGx4M3lWMXIvbklHcXIxazFabkpxTUlTYXQrMVo3aVlGc0IzYjAwZ2NJc1RScGYycVJmdyt5bzRmeXNFSDlmQ0ZIa2JVTi9xMlk4ZXZ0NFBHSFBHMzlXK1poczNBUGFmZzhJWDh2Y2NxTHpRaFc0NUcwOWtEOU5PRUh2KzRsbDBOcVM4OHEwRzBQdVZoZ0Y5NDEwR1VtL0x6SnFyOVNyZy9obVEvZHBhWEFHQkowbktBWGpHelRRcE1KWCtBelRjQTdMZUJna3Z6bnpjMlp5a1hxVmwwUEdlY0tMZld3ODlpVFZkK2EwWEFLZlVKUzBNMk1lKzFnSFRMZ0RVWjRnMjJ5RG1sOEh2TDlKVFQ1T0J3MlVRK1pEL3JUN3ZacnBYSmRPKy93Um9mOTJPcURjUnZkNXM0RGx0QVliWDlxOEsxU0MrZUxVSndrMkpma0dXSmUvYlhiYjZBSXVycDdGNksyRFdya0hDOEFtMDZmcndZSmtLb3RZRk1NQ3BJL0N4OVNUdHNNUVFVY3Q2NlVlcGJibzUzM2pHRllVY1NUOGtzWEU2L1VCZjJ3U0N4eWwzOXRuajlXZmRuT3V0RnRmSUdxZ0ZMcjdyVE5qckJDOGMvRjNHOXdCcmdJWG1FeUV0QTF0MnowTHVSc0x3UXFBNFJwVGpjY0p3R2cyaEozbDdGd2VGM2U1QThYT3cxQVc2bC9PTHNOaTdhN0RZbGFTOENDL1JCYTNaZ3N5ZTk1MTE4ejNpZUs2c05Ja1AzQWpkWGdXQ2VOYUd2SzFEbkZ3NDcySjlHSlp1VnlYSDFHRXloOWhhS092YXBIb1NKNzZkR2Jid3hjNTJGNlZUM1pVVUNDTDRDTXpaZVVzSGlVcFJLV05XSm8vYi9DSHBzYVR2MUxVZmJMVmppT0o3V3VnV3dhVWhnYkRxZ1BvdldqdXRCaFNXOEZsL3RBeGNjL3BqMzY1YU8ySHRxb1FQUmRhNHBJN2t5WXpBZmVDVzFIcmdtQlJ1cmt5YXdVa2JBWkFxU0hLc3BYRDZEdEF6YjdXRCtPMDg0ZlJRZzhIa3I4SDc5VGljd3RoL1g2VWZrZVNNVy90RytzbHR3OTIzb0p3SXhCMkJCZXB5OW5yWWtpMWgwWEtIWS9GZG5KdEticG1iQ3kzUWIrRVJjRWU4V3JPZmc5bXR0YU8vNkV6SGtMbkRuVFBRQ3JqSFMzZTVndGFMaEowVGpSZ1NiQ3NTckN0UFVLUGxSZmNackd2UXVNVTZ5dkhuM0RGd0IrcnI3UkNaMjFZN3lTSGpTR3FyeFMzUE9BM29Wc3gzU0tKZ285VmlJU014TEI0dE9icW5uVVlIcEcvTjRWOTllOTU2ditKMWxUZU53QXJWN3hybUZXY3RCOGszM1VqWUFRN0R1K0syNFRKdWs2NUh0aGxBTngvdmdCa0VWbWZyMXpvUG9uem1YSVBCYmR4MDJySWVleWhFNFlUV1hlMFo0VnR0Q0VPTmZEZVVKOHFjeklmQWJKKzNoY0VhTStJUjNTM2lDc2YzVzZmbWxaWXRGU3JORTh1Zjg1WnJsM2pScmUwU29tMGNadHYzTVBadnlDVy8ySEdqTTgrd084N1dWUkhiR252dERCVG9ER2E0YzNRelY0MUg3QXA2WWdBOVU4V2wyTmZ5MVJ4Unp6MXA5bE5POE5LaEo4MzYwZkVqZHU5RUdEb0ZzMGVIT3ZQcXJJVWMyM2luUlJCZHA1M0c2WXc4VVpxZFNUZ2hCYWJDdURucGprSVFLclhjTnBoV04zZTVZdFV0MGZUejNWN3czbTBzVTkxYTBTaHdvL21IN1IrTjdjVnVKRVNXTVF4TVRndGNMZ2dkVHNqUi9PVDFjMWp2aWtPY0hzbUp4TzBPaEcxT2hnVEJOaDlLaUQzS3piM2ZBMUU0MmFLeXQweGxROThOeTI0VkxTUmY5YTRyVTRKdjJSRCtBLzAxVGV4N3FzN3ZpejJmSWVyVjhrK2NtT1JLMVp4T0M5d1J4bFRoZEhQV2ZlZm5ja1NmMVJUbmc1aktMZFhvdGJoZHZkSzh6NkZGYWgyV1JNU0VGVXJkejhkdG0xVjFOK2U0TnViL3I2cndxOFhzUHlDM3RhSXpldDh1NU91U0hGZzU1MFZuSVBzRjVJVXNFcVI1WEhtSlZKdVFCSEZhY0hKN2ozdHN4R1duL2tma0l5OXZqckhmVXpQVTAvMFU4YTBOenUvQXdScFlnN0FyMUxWL2VaNTFNL1o5dVM3d1g1WUw4TUV4L1NMM3VwWlh0UjNSbWl1TStPdkdvUEY5bWdOS3owdk9TQWVzZVZZLy8yK0wrYllLeXVodnkyZmhTVnRzd3U3Y3ZmTjhERnJuOUZNNWhkMTVXdlc4TEpxckZSZGRnbVgvOVduOE9Dc1RDRHFxa0xsUjVvcWpIWmI5dFZ4ck54cnRQVnlSUEE1Yno0UzF1OXFiYzEwUC9IVzg4OEY1VzRYOC9FbUIrWElmMWxEeWx3bk9EMlptSFlwVVgvc1BETWZ1Y0VPazVDQkdnT2JoeTNuUk5tN3VXL0hHOThRZ2NYTTZKb0hsRDF5SlQxY1VXaDhuUGkzdzd4bUdZQkViKzRxRXhzYmgxTk1VRXcyYnVBTVYyOVBUaU4zSW92N29pc2ZBTm9ZbldkUURpL094NTl3eElFMklmYnlGT2Jjd1JkdjI4NytaK2Y5d1prNHg2VzVLN1ArWEpZWFhrcE03NENCYWNQbDlmalJTQ0xLMnpDcXh1VFoveWp4eGRsaFJXSlFCRXhsNktwcjM0K3pKUDhnVDVZQmIxcHVGMEhqKzRHVGU1bmswNGJFSjM1SHJFZWZ3L0IyTDdrT3hSam1td2k4Y2I2aXdTRzZQR0tILytiNTlqLzdWQXVKYXY0c2ZGeUJWMkc3VHd1L0loL3p5dVdKQ2JqNlVMWFBXNkJsWE1CN0xPQjVzOGZrNFpWdjk1T2o0aGVQc1JUenVIUnltSjBSUlZaMGp5MGdJSEluZldtL1BTTExiVmJXODNKK3hQSkhEbDhVd3dVZ0hlYnVhYmVsUGE0eXZjT3JLY2RXN3BWSDFFd21KTXhtSHREcTB2aytCUS9xd0QyVXhvUDByYXV1c1ZYbStJZ0ZtenYydU0vcG0wSjVSZC9mbUtTNDl4SjRWbkU3UjFOejJBUGVWVU9DSzl1cDA4T1VwZWxSZXJ5cXEwdzlPcVd4ZS9DcWw3SEpsVVhlL0dkeWZ0TVJjUjVwWkFraHZDMmJWcmNRMGtSTHlFVGN6aE5RVmc2Q1dabHJSUjMrd2o2UkNScVBjbVY4UmJCMk9lcXJBYklGeHpLYXh1cDBPcW5PZW1sWEtwTTNwMEIzVDRCMU50WEVNUFFlYy9zMkw5TnpEL2U2V3ZrSlNPWnRwdHNYOEZrUDhQbkhzMG52YlRKZkplejJaTlhwRzlBNUVHRXlqQXFDMHNxQzdzK3Q1enNwcnpMaW83RVBNM3RBU3E3K1NvdWlGRi9ieEpzZlFON2J4bk56UWU2cEhHMCsyNzVrTkMrekVqOGlLeHRsT21QOEhUcG5KdXJ3Z3M2NFgyWmJ0aTNvS2JWK3VPeUc3QzZsNm5YelhzQ1IvRWl1eUcxT3VYMjRBODdrUG42dlJpL0ppb094T0QzMmprcmgvbnZXcTE3RG94OVhUZUtBKzExUVdGV2h4QXV0eXRKcTBCdXFNRmJOWXl4M3VtQUpUSnVuQmhmY3NaQU1nc29rVHl0ZDZ4YlR1Y0gwTjlPNHVyeHA3OWJUN09rRmRERzUrSE0rcktkWFZYVjdMenhUblVEd21UdVRpbnF1MXZTN0JuZDJjZjFwdXROTjAwc0pJSzRQbHdxWXl4dmdCTUpTdHc0M2UzZnpSbnh2RFlXRTBlbUlRZUJNZWZXL3ZEV2FGMFlqK0gxZVJlNUdRWW8rRHBPMG5ZZGRaUGY0MUdHOW1kZVlmYUZpMThBRnJ4cDVZZU1ubHpESzB6RFllZjk2VFcxL0RqWjdjSHpEQ2NOV2VHNDFTUjlSejk4VFdlSXlNcTFnTHIvRFVJRjdocVZHWDljem1SZUMvYVFLcDlGNnlQRDlubGtsZER6dXJzbTNleDZMNjhzWktTemxyWU9GSk9HV05zWXpqSHB5WVpzcGtVVG5LVlJXZUs4eUg1WStNbE5YMnE2cFd2ZWJNcWVsVDFUeGpYRUhZR1pqdml2VDlyWXpKMnBuK1BZekpxeGlEZjJNTXdYYTg2REtucStNSVhrTjNyajE3TTJKdi9SMmNHbkVqYnVCUHQ0L1kxZU9mM1RodHZiZytGQWRxZHIwRzlTb3NlNFZuMW92cmd6aCswVDZwU0R4dlM3WGUvUVdCSThJTmRqbEdYaW1KQzN3b3IreG1ld05lV0owV3JyWUU4T3ZyK3V2UVdGdjArNitLdVg0d2ZtTUxuL0lLVWlwMlF5TnRUdDA3SW00dmNLSjRhYTFXWEJSTFRkUWZQVkhmNFhPSlp6NFlLSUVUejNkL0daL0pXZXdOY1dMaThwOUVRZ3h3MFJhaER4elBwOUt0UVJPMWJzMVY0UW15NkRFdTFxd1ozaWc2ai9kam0wNjU2cnZvREp5OHFjMjhodU1ROFRld2tQL0tuSUk2YldUQURCaGdEQ2wyMjE5RDcxT2pRVThmb0ttMnNHeXYxR3Zqc3dobi9qeUN0UE1tUEJVV2gyMDgrb2dudXpoRVZjeDUrYkY1QnZmbHREVE9yNDVDL3lmajhpTHJyZnEyVVVPNC8xQU16cXkrdmx1Unhydm5kV3RMc2k0WmF2SUh0N2V0Uzkwcm9PQzJkSVIyKy9HS2EyMk9hdXYvbDRmLyttbm5XdTRLNXBjS0JMZ1F0WFptVHpmSVpZd24zVVBybC9sNnZmUENYOE1YL2dVWUtRM1ovMU80dzNmaDE5Nm10K1ZzcVFQZTBuYnhjdHZKUysyZGJtbVYxSE5YdWRIZXhicmRqVG91UnlKa2Y4MjNxcjhUTzYzQVcyN1NRUzhPdEZTMTEveVg0OG5jaHhILzU2WVBOUFgwazJjb2Z3QkRaU3BicytDUDV5QVdkZTlWM3gyOE1VK1J0TGZsUnNodXhicXpHL0tSYlJ4VE55L3lGT0ZKRnNxdS9CVW1yZVJCS3dyMkRwZjZaN1pWaDVleWNXWVVtL0VlWHU5eGVtaUxvNzE5N2R5NlpSTDJudEtVbXJJQTliSmNhdGlSWnNGRDV1MjErdmZ3eHM2NTFXMitVZzdjc1RmWE1HUnJwWHJuSUJvM0FXQzA3dzNOeWF1VjNoVnJMbmx0VlNaRHl6Q2U1c3pzVUlHL1dLWVNBMU9iT3dPRmFiNTNHNDVsTTdjT2V6SHJPczNwVzBNR2ZJem45Y2R6RWNkaFNiL290N2M1TThzL05qK3hUbWUzZXd3YjBhR2Z6Rkg4djU4ZjlqYmNyZEtIMy8vN3dmYThiY3hqaENqODc4ZytQbTBQY1JaaXQrS0FpUjQrUHlUYk5QUGZWNmtjMlQ3NjFkdTZtOVg3TCtIMlZ4ZzY3L1o3L212eHhPL3MxMy9ZTUFuajFjUG5oL2RWc2szRGJQdWVQL3orZ1ArZFpxRjdQZ2o1bmY3UDc4d3Y3TmRmV1B4NHRvcXpjQnZqZVhnUG54OVNOMWg1TzRqZVpqNE5QdjEvNlAvUXp5djNmWldweEJGNnNsZi9jT2h5L3ZuNXdVNUN0S3BWYkR0dzVUMzhucjN2VnA4ZlZzZnMzUjYvKytuRDcvL24vOUovUHNkNzhpKzRSYitUQjBtd2VFRmlvOFdQNzZzRWhxNmRQdnpPNGtWdGQrOHUyVXdZUm1GR3RuRVZrWFVQR0dZV29wbThyLzdZclZMeVZ6ZlpQZnorTU1TYld6NzU1UkU5K00vUEQybTJmY2Q3OU44UExyVFRsSzRNclRROG9mOWlSVHhpOXI1THM1WDM3WDE3REZkNEtYakI1Qnk5YldTSE1YMXRsYWJoTnA2RzMxZjBYQjgrUDJRd1hlQ05RLy84NStjSHNtbjBvMkZVKzJpMTYrZzUxODVzdVBYUmcrWEswYmJ0RXMvT1ZuS2NyZDczTml3ZTNrYUpuWkZ4V3B2K2ZaVzVBWnA3anIvNXZ2TFFhZHYxV1gxK2lMZjBDZnlGOTJMWVlKdG1ZeGphYWZIeElNc1NiYnZMOEtiWmNiek5iRVE1YUNmKytiazYvZTgyVE5HcDJ1K3JPTk5XMzR0TkN5bE5QdEQvL0xhRGtFeURqazhyV2p0SGI1MVIrMlB0ZlE3VGRMZDZKODlXeFdnTklxVnZRdHRaUWZ5UmY2S2Q4RmFMRlZ5NTJmYWRmSGVick9JMENMOW41UXRGb2pHZUpvUnFXYXBUUG1FbjRRSkRTRDRYQ0pMbGxiampobFFYZ0x0K0Fkamg0TXVOTjREbHZ1SXI4TS9QRDBWS0hLVU5PeXR2WDdUeVFodXYwSFZYYVRyYmVtamp0Wlh0R2U5aHRucU5YY1I3V29mU0hLSzRSZ3k1UjJteWN1a3VGM3pzRDRpK2tOaHBldGkrZThYNS9mZkRab1htV2Z5T0NKUis0cDkxOGt6ZXc3MmRyU2JqZ3UvNVlacTk1M1hDTHRJdDhFS1NFRTMvTllaNWVWRGxMYXRtWHg3bjJaSFJkeTZlV1Z5OWpYbGtPWUY3ajFPOCt5elQwSS9sbUFpYktJd25NRnpGeGNYQ3YyaGJTTS9KM25uaEtuWmIveHFuNUoxcWR4Q0hTb1gzYlVRM0NJYmF5Z3ZmVjI2MmZBL0wzMVp4Sm52MERMWndOVUZ2RlR4dG14UzhnKzdFMkhXM3UzSmUrM0IxV0wxWEV6dXNuR0lPK0lqTEtGdlh4ZjI0eThQZHY5dlpGaUl1UVBnVCtpQVdFK2pOOXgxYzFYOWJlZHAybTUxUkwrTDNFWTRZWWkxUTNoQjRRemFRMTlzQ2VmZkxOQi85NFhLajNkVEVFSFNadFJqdTNjamRBMGtKUUR6UFprL3V2bnd2bDFPc1pjWVlLQ0Y4UlZvUFI2d29PVHdnS3lxMERHMWprOEwwd0JINEhHdU5zWllBY3hhK2hueGs0ZndXOHF3cktUZ0ptK1NUeWw5a0thVWVkWVZBc1Mzd2I2RW53UVArNzRseXdsV1FrUnRPMGZ1aXdPQkM1eEQvYmZVaVpNSFVUUGlwdmoxTTM2Qm5jTS9aYXZPY0dldHg5cm9ZZm44TlIrT3B6dnp4OHZaMUk4ZE1TalhtMERiWUFIRDYzRE9PYVdFcDBmblV2eDJRNUdzNVJmTWpPYVg5OC90dVZ1TmpKUDcxMWwvbENnYTV3UHNmRjBqT2VMeURaV29NTUpVZC9odDgzR0xBR0duMjYydjRkVyt3ai90dnVUcVdCZVo5ZXZxYWZNdm40WGV5aDNpdmlsek4xNUQvclg0MnlPS3lqV0VzaHdla0lRY2V6djk4eEg4end3QVhaN3VucjRnR0hIUDlkVDJmOE41THZ2bFZtU2lqYVFHYlJPTGtnVGU1ZkJiQUdMSU8rbDFJUS9xOUtvOFdzdFY0RFVpMEMvdFhyYStDTDlJTHEvaW05eUtBVVhRUkRRWkR2UCtsTlRTdXY3c25rYk41T0syZ291Nmg0M0pkcldkK2F4VFJZNWpVVytaTnZ1OUVvN2tialI1WGl3K2p3K0k4YzBEemJkRWFDbnJ2cDArbEJteFNlS1FxMmtacmRtSjFheHZnZkl4STJUdmNFVnJHWS8xY2NMN3czRGdtMk12MVkvZXNQTFA2UFhPaTBhWWVvVHVmejRoNGd5ZDQ3QUNJV29JOUNwR1FMczk1MGZWN0xZNVNVRWEzWjJmM3p5TEZGUGgrMk5nNlBuK201Sjl4N1k1RStxTW5LUUV0MHZnd1BsUzM0SnYwMmIxSHRiOWYzaXNLN1ZxL1AvMjhuZnk5eWpjOW0zdm9jS01VR01LdXhxUHBIYXE2RjUyZkxkeDVvaDRqUG9qMjJ6SGd6alpZd3BPZStORzBBUU9ubkZlbjMwUzdsRGVZZkxLa3FPUmFEUUg4bmpIcVViTitPbFhhODRZclNjdXRKZmJTL0JDOWxUS2hUbStOc2ZXZEYvNzBuU3pYV2dDWjFPNC9SdFgvWDA1LzJMTmpHY2ZTKzNnUDdlQ3VZL2s5OHk0NlltaFlwdGhHRjgxUndEVWt1eVBJQUlNOTNhZXpESjNaaEJsYUN6YWFMMWh4dWs2OGwzeUVmek1YNmFhRDNzcXVTQzNaWE15NVQ4ZHMzT003NmVJMldVM25aNXNKL0pFOW1FTG0zV0F5VldPMXVXbTA5S2s2SDZrQkxkMGtmNGtudC9IdmYvT1ZrcS9VODM2YjkvMGFMV0VVRDRpamM1WnhSSGZrQUV5RktlNEppSVRVNVpaMWZuUm9QOU9rWDZVcU1MbFBKaFJkMGM3MkYzZGlNVHpvaG5pdk10c1lKbzZwWjJqTW1kVFc4UnBGSm5mWlVOaG1RdmFTem16TC8xNnczZ3RFdGhXeHExcjJVMDJ2Yk5jbDNNR2pxanpxQzdUVmZrYzQyRHF1dmZ2bVJNZmh2K1h2VGZla0hzbjYzeTZINjFsQkYzVHpOdDM5S2ZwNVkyek5HSEkvSktOcnRGdUJ5QlV5bzdaKzBpbnNyejkvY1pUaGJvTjMra2NhZkNwbktXL2E3TXhGNGxnTDlndlJPemEvdmp3bGhRNlNmTXU3WkxGU0J5dThuZmZFS3FUUjdWblpHZTF1ZjFWSytDbWJiUjFUOVY0VzI4MTNnZWdRcHBrZXAwL2FDRXptNFpWenhBaFVjMXJZL3plUWZUa3crYjNMWVVTejRTVzlwcTBQa2pQUXJ1cEQ3ZmVxbGlxMysxZmNTR2R3dmJReDJ0M3hyY3d5ZzJkbjRPMnVuWGVYdlBGRXVGNWdYK1B5RGpxck9tUGU4TzRsdmwvVzZmejF2ckFtejIzcDNwMjh0UDFNWGI1MjZPNVgrTmhQMmcva1BJK2VBWE5nWUo3aEZMWFIwOExmQzVtdTc1M2ZuWndXQzEraXdhcytaT1VNTUxUeDc3WitHTk9Nc0NXV2xia1hDV2RqRzNtVGQxWDZwK0pkNUVmVTF2enJhWXdDNTF5eExVdWRyWDNHZGZsNk9ELy9LK3Y1OFhYVmRSelM1WGhEejRPQWJVOFVyNU1lTDh2WnluZUFLeFg4Mi9sUHVSOEVSd0svRitrN3oyQUkzY2RlNEVhUFJRd2djZ2JLR2l3VTczdlhtckROR3dSdXA2K3NWN2VCVGt6c0hDTlhDS0JTUE1QZnN6amhZQmxLNG1ENXBaOUkzS0dlaGFSNFovcFZ1WjRNcnN3UDlOazI3L2s3TUdFS1RQWDAwenBjeno3YW5EN0VkLzhEN0pDei9aSGFnTDBOMFBNei9hbnMya3F5cGZwbDRrVytVWFQzL2N2MWw1UEZvYjkvdUgyM2RrUUluVmhUd0IxeElJL1R3emwzVEhEVzJlMTZDcWxkMzZpcFRUci9mL1JhVG1mWjh4Ly9EYklHVWcxMGg3NEVFbUI2UlJYUkhlL2g3R1BTQXVZT3ZjNHk5UTNhWStzZW5ZNjJYWFFaa0RzY2N6bHVXK2UxeFBjVFdCeXlQV2FaUjFyclVmazhiL3piTTFXSWFTUDZHcHJuTWNEVTFoVUlSS1MvcUl4dUtzazl0T1VaR3FMSE5WZ0twMTdhclB0ZUx0b3ZKZWorLzB4ZkJEcExVejJSRnBwMzNHdnh0dGpyV2R5cTBSaWszd2MwdmE1N1hKY0hIZkhlZWlPYnYxekhxeXJkejNsUE5FTDNPWERDc3oxc050TDVLZm1NNzJQVnpuRkM4aDhJRmxhSDd0RnUzUERueEtjdjJZQ04xcTMvMDNJaVhGRTR1UU52NzBaYXcxOXp3WDdzMTgzdjFodnUwTE9wTFhpZmpvMTB4czFOdG4yWFRuYnB6aGFnajMvOWZhMjNHNzdqM0t1MnZEL3ErMmgwS2ZnZnlyY0s4TngrZXdUenJNdDBmZDEvMEtXYjEzSzUvbm9hb3RoMTk4UUxNTGJlSGY1OWdwUDNONDFMRnhYU2Q5Qk9jWS9nbDd2amdTZWNPK205c05uMGJla3Rsd0xieWovOGFWMm80TWRyaTlOUExsUHpNOXlpRTBNYy96TmRKS3VYSTZ5SG8zVXNJejBBZ3BjanUrUE5FSGFyUmQxdjFla2p1OFEvWWtjY2haWnh1RVJETC9qdXhNekx3K2VIN3lGSjBTMXhmZHgzcjhMbXEwRDZUdllxenQ1MzBTL2g5cjljTzdHZEVJWlplSWI1MDkzU1NqallUUnlFUHF3QTFoMW9lMGV2NmtnMVVZOXNZNWowMU5PMTI5WlJQSkJHN1ZJR09IMUg2OWhDejRBcHJ2UEMzNjdYbGxxSDZWbytUZGZqZXAzZTJqTDV3SXBnaWpoREc0bXdoZnhhYitJZWwvWGpGNTR2YS9PcWVRZWVxTWZPUUVrYWJhQ2tDcytBY3J3U0I2WTJ2eUg5RzY1YlhwUllGWlhuYWJYRU9FRlU2dktwWnlxQjg3VDEyOTRwT3M0SlViRm5IQU4zM1h4bWhkdG9JV3NhdDhFcnNXalFlMTVSMXhsWGRkd3REcE00c1FiZGpZb2JlbFpvZmVOTUZwT1R3dzJMcHF3WTY4Q1RTSE5pWndDZ0V3bm8xcFRVWHpZaWxwUzloeVhWY0YwMUMrZUxObjNGYlM0eFVPeFkzVHV3YUlvN3BEZ0tzeDF1K2lwdHpzZHYvZTdSMWxZbEY2dHFIWEdHZXRuOE5sYVJCczNpR21wYzYzOU1nYUU5MmJoWmZVbDdaOTliRU95QzFCSDFUYTFWSDJuNUoxRkplTGo2emRBemhoczB4cHg0TXN1NjBxcHRHSzBiRmZqRWlZWVFqSDk4N3l4dXRITUhlb2ErY1RiK003cVBLdXNZZXU0ZXpyNkI2UUZ3ZXQ2cVhhNmg1Vkw4RHByZFg3Vnc1SkcwMnMxMVh0SFg2cHZGQmRBeG5odVlOa0RVVDlaQVNWeEpvL2Y4a0xXeWxCcDNDTmV3azdyR0FqR1R3Y2pVNGlpU3hXZUN5aGpOTXhlZG9iU3BJMEx1WkFIakN0V3llL2dHUm80c3NvRnREQm5MZ0RzMzUvZE90TVJRL2VUZUUyUStjczgzdTlZY253bXVCdEtBK0VCK2JxRHkrVUFjb1cvdG5NSGN0d3dRWVM1UE1JNXFmWTRlNjFwNHc3UFliazdjcXM4K2s0RFg5NVQ4UHo2WFlweVEzd0FESkU2a0YvaExYRUdQd0ppWFo0djNXZEsydGpuejNVZy91SkYrUW50QzY3RjloN01JRWllVlp0T3VCdTZrTGg2NjhjeDN1V0R2R2NjTmtRbm90emthZCsxdzNzNDJFd2dtL0luUWpZRG10YWR6STE3NXdkekgwU1JUMlZuR2dUYVlYNllZcXJmTG15Nnl3V3JCNThEQTJxWHZHY01jR09vZWNNTmtGZWtiV1NyUVpSKzdHcEdycFBVRDlvUjlJUzM5K05OcitIVVBPTWpVY01EV0RzZG1IcEtKMG1aUDYvTVRLOVlaWjZDY3Bwd0d2VWhQcHdNMUFUa2J1Skc2UlpxRk5kQllOMXJ1TVhTd1FmYkNpYldxalVRTklkVTlpeUwxOFlOaTNVUituN2ZwMDZETHFibHQ4Z3l0Wi84NjdXcnUvWXpmSndpMGkvSWJ4WDQzNkFCclZ1U01GcHF1THV1WUV3WGRsSm9PK2h2K084R242NkxSSWp2YXpmbk1NamZvdkNOZ3lnWDZLbTd6Uzc4SG5VZzdPQnpjZVJPS3dGdDRGQ1dWdFNJMlFUeWpiS0dLK2NmWHptL09PZUpka1VVRmxwZ1h4cnp6MllYeGlKN1BnSEY4d3NqM1hmVCt6TzdkYUlubjdweTJQcTNJK1RMTlI3RnR6aXRkaTFQM2pzR3lUZ1NaMVdKRWVSTU1QY1FmNHRrZWlEb0hqTVBlNVdBOE5ZVGM0b0xFRS9XMUorazVXSXhvMCtyUkR1UDlrVXFDbldQTTExZ2Vtck1NWXpqVVdzRzI1V1doR2JkNFcwdW42MzYzT05QV3U0WDh1WVgyR254K1NYVUxHZU5oRVY1cFVlUldRTWRGdjRHUUQ1eXdqNC9TZHBOMXE2bXp5VC9mSzR0Zi9lNW05MmM4OWxsaG5VanIwaC93dlNHeXF2cU5vZ2xUT3FXb3JUbC9zSTNoYWRyenpjdm5SR1VEYnJyT2ZPbHBocjhCcHJwMkkzakE5TEhHV0dtQmJiQUxZS3FzSTgxcmMxV2dPOUJUYjRMM21QUThFNFdUTitIWEpMSkIyb0VEczRmSDM3VHZkQzlOSlhjR2NzK2MrL1piejkxb2xHUDZFUFhNbGJRaHhqSWx0RkxNOGVRWjZob1krcWJ2L3Q2enR5V0dqcWtqMlhQZmZJWHl2VG85WUhsVHlGU3dPT3RJVUt5allVZjE3ZmNsUGZUc2JLcXNrNzUxWkxXMXZsejhsa2k5eloweWwzanFzSmZxclljR09uZ0JYcmNoaEJnSEQrMFh4aTdrRTBDd1dkQ2QyY21TRnRqYzBuY0czZzdmVnhFZWFudVpsOTFJcnR5bnRwM1Ftdi9laWFoOUZNLzY3aFhKenJ4RTQyZjBXeHMzSkhvbzFUczNpTi9heHZFa2kyRHZoa1FQdFV6MWdHVm10YjYxWnlxNERmc2xPc1EyR3JxN25GWElUSDc1dkVFMkU4MWFYdmJmQzZuaFJicEk3NWczQ0ZwdUdjTVQ5ZEl0YldRblhLTFZPM1RWNXBrY0EzZWdMZDFJMkxrYzhWRHFPSXNPbzdIWGVSV0Q1bER5Qkc1SVBZaVBpSjRDSjFhcDNhdHZTT3NpeG5lNFlXRlRzR2dzSjBkM2I4VFlvcDVQcjZ4Rm52QkxndCtvYnAyQm5nTFNEV0JnaS9xT3pnSEpDT2hHeHlIV2s4UW1EZGhJYitYMHpUUkVlb1ZWeUlpa3NCMXNicmozdU1jVWoyVTgrcDZwRWowTTh4SXRjWXlsN3lGZG1mSnJwTi9MSWtnQTBhKzN1RFc2UWZVNHhCZE5uc0gzY3ZINGNubS93ZDZOMk1CNzJ2cFlGMXF3ZUY4dm45TVZuWFRTMWpIVWsyVjRmeEs5c05BZHFBSGdsb1VPdS9VTUZ1a05PVENFRGRtRGFnNVl4OGZWRXhpWERIMFQzYzNVelpGK01tSUx1ZDJnb2ZES0hrN0d2azd1SDlaakxYU25qVWNmR093QjJZaUYzTGxHWTQ0aFBMNkorZzRNc0EvbU5GdTczT3Y0OGpzM3l6WTBQa2N5TW9DaFNjQVl3Z0s3K2M4NWx4SEZoTkkzR3FmdnlncFlkQzRteGdqRWVOVGs3b3gzTlh3NGRFL3F6eE5zNEs1N3ppRzdVWVhlaEErUkxBQVRublhGS3pLVTBDVHVBMXZoVkNLN0VtT2xWL3J3QXQybmFvK0lMcUt5Ym95and1bHFNVDdPd29PUGJMOWlEYVhQTEtyTEZkVlpDY3l1YisveHVFK2J0R3Q5Mko0YTZFUXVpSmpYWDZWRDBvVUE3KytCK2lMMmJablM4S3VRdjFWNG1IZndDMlNmcSt2NWxlZlp4SWxnNWhuTUYvbHBmUG5aVXVjb3F6TXU4UlYwdjNIUDdDdTg2a3d2L2o1aHJ1NmpHK21CeTZIektiRzVUckw0alBWZWpFdHRzSWcrMTNMUlVjc0FDZTdrZ3ZGUzFZRDZpekF2cWNiQ01wOHBzUDJLQ0p3eW1KVXlyUzczYnFEanVSdU5OcDZoWW44TDBnT3dINXlEa1czTUd0OGdlNHRzTHV3bm9mNmdwUS9NQU5NSmtoMGU3VnhCMmlIeEdUQ0VIZUlweUJaSDk2V3d5MjBEeWIvRDFUM0VIVmdrYnd0TWJVdnRlbGo1WWZnQTJjM1lkOG5CRGNDWkVYd2dpeDVybVlqM2FoRE5DY201MjJUenN2SlpsSDRuQmFJenE5dndwZTZjMzh6VDZYb0pieTk5QjlRdXVaT25IMmRQTW5PRlhqUGJHTTZBTVl5eG4vZnArY3FkS1JFN3ZzakMwSmt2V050YXNGL01SVkQrTjY0VXlROWZ6RVhTL0kxbGttLzUvTFk3ZWNYbUlNOVMzZXFDcnR4akV4UytoRUtYaFUzOTZVQjBOOFN2QkMzSGZzQm5HaDJkOExvVFpUdGtKMXc3QzR3KzhuWmxiaFBHbHlIK1JuaEZ4bVh5UkJGSlpGcStPcVp1RE4rZGFEUncvSStUNS9UWmUvZWFSUGF4VEdub3FJa1Q4aytXd1VMbldRMWNiSHZKQktjOEd1Mm5rZjVvNFlwQWdvTTRaZFRBTWZSMHpnbW42ektERFZiUFIraEVIbzZUekU3UDNKVTdVRlp5dllZOFJleWhWYVZDbWxXVlc2MHFMdUd3NjY3NGd1M0sxT1FsL0pwOHkvMnR3VHhuUmxTOHd6clRaZjNmWDNmbVlwdDhZek4rcWlmVis0dVB1ak44bFJYMjFIK09VK3dUVnhtOXJwTkNiQk5jZXFmVWVmdjNtaWxsMDhWbnFGNXo2UmxNaS9QdE5YdWh5UDY0NG5NZzJYVTk5dmpqMUdqZ29tWUVnNVROTEhPYzRZejNYdjV6ZVo2ckNmdnVHUXAwb3lFay9RTnd6RFlyL2FDR2NPajJ5MVh4dDl0OWlyVzRYRjZ6YldNOVEyc2p1bG05WXh6Y2xUb2lqZm1pZjF0bVB5MDZrUTRCdFdkcXNiSlVGclhFamZTMUp4NkhzampLWlZFb2RCdElmVWZJenUvMXJlQnVrNGJBa1BqaC9EUzc0b01wcTRMNmZEQlZ2c0FkdnMwR05uSzVmeDQzeW0zdXVMZU1lV0ZqNXg3VzNZU2RMTmE2QWY2a1g1T2dnUzIvZklqZnNTK0c4ME5qa2Jqdng0MVY0am0vL0xRL1FLcXFsZnJ1U1lHOTMrdTNKT3ZydmQ5MWZOMGVXcnFCRi9IUWk3QmV2NzdEcnltVTd5eElIa2g1cDZudFYyYjBrbnVMZlErNEQ0NHhMTytwVzgrbjZKT3JJc2s0N3JmYmJ6MlA2L3pXcnVWRDNCby91WVcrN3ZVcG52UFBpMzVDNnBkcjVLNWdmUWJubVNEYnpGUlB4TmZZeno4dExnaWN5SU5nMG5jTzkvak9iam1UNjc2eW0vYVc1TEs4L0xCdUlpRzloTjVWRGpMOS91Rnp2cnhzeVpEU3pqT09xU3kydTRNWGZaOVkxaDNNc2QvTTdzcS9PZHQzQlNJWlJMcXh3cE1zam5aZ2NjQzZhdm4raE4rN2tRYmQ4SysvUTQwN2ZUcy9RYlk5QjR3aDdqbEQvRStqZ1JQcG0rbUVENEE0T25naStXOHJWcUVUejZtK1B0d0F0TzhSaTN0SjlQS1FtK2lBZEN4Ly9aa1lDeHJEVkR0eldlNlpCK2xCcU9PcS81KzVHMjdSUG5sNWcyeTdhVzc2Q1JqYVpIWDd1ZW91cDIvbThZWmc1eGU1VGlKSTNGaGw1S2ZudzJ5Qy9ZQW56MkNoRzg5U25PUEErYjVsemhBZmpDeFRUNzNKcUtyU3lBazZScDlPUTZ2cStuV0NHKzJWOHJ4SnhkN0xmWEZIeHUvTVUydkw3blBkUEd2eDhaY09uUUg3K2xmejdSMnl2dWR2RXMxRGVOcVN1R1NSL3piUTltNGt4R2o5emQvMUJrcFFMVCt1ekkrUXBleXNGZmM5bWI1NUFRajh2eWZmZDFqTDVmbGI1LzB1aTNrV2ZhSFFuWDR1OTdpV0t3Z1hSVTdGRzNxR1B1K0tSOWFOaFBUQytndTZUSnpJWXgxUnlIdWZIZityY29ONWFPWERkbjcyV1M3dHZETzMrWTU4MmxxdmxhS2plYW5ubVNwakdlemhQTjlWaUR2eWtORVk4TytRNDFyU3k0Ui9CNForY1BOYWZsTThhK2cvTXM0SmU4UWQ4cDNvYTBYWEMzNEhESDFEOUNjOW00YThnbk4zU0lVMWxoUEVYMXI1R0lpL1R3K1FITUUwZXFaZk5mS3NmTTBRMW5iak4rL1V6bjJ0K0I3SkV5UjlTTXFZeDhrempzMzhvWXM1QjN5ei84NlpMTHMxanNQenkrZHFIQ1IvQWFLeHN6eXRZUzMvOUxtZVExR1BUeFl4eURJWGpjcUthL21NSjFzY3NZNDQ5Mm5PWHU3aGVGVTlINVVpcWVONWZhVTZBT2tUNDAxSVhyWWJEUU5ud25PNGYvUGlnT01wbmZxK0llRGNhVklWeXJOT3JFQ0xHOFZPQkwvVTR6cC94L3pGdXV3OFI1aTRySmZRdmxVL25DT042elJJRGtaUXhZV0svVzdRUVpXTElTakNrcDAzYUovU1RVRWJqWnpabm54ampPaUthSlRHNHhJbkF0QXQrbnJSZkJWQ0Uvb09TUHpleG5IYkl2OE5ZbjBmNlI2T0FSbENzMFMya0x5V3ptOCtXY2FRNUtsSFM5OHpDVS9zdG0xNXBSVUw2S1QzTndQYllHanUrOWVRcDBqeDIvMlU4eEp2VXZXRnM3aFI1cGo2RHZHL0tlMXhhUnNLaS92ajVxTU43azA5R1oxc3c4MHNVMW5iMkRaVEdjOVU0SlFURGpicDNzOFZTRnh1UHN6QVJNVzgzYzFaTEpmdno1dHU5Zkc2eDBjazRVckIrL05lQzk0djRQZWIrbitaajRmT3BDRVR6dmYraHR5dGRsM1JIWDdwdG8xTzQ3UmxIcXVpU1MyYnhBeUtQUDNNTFRzai9MRGQzWWo5OU1WelZxZHhxcTZGVWUzdkYyT1p0L2s4K2N3eUE0WG0rL216VTA5Y0Q2T20wSFdFNCtNVmZ3OUJKL3ZCbUlQTDZlZng0c3QrMU96TXozSzR5eTdxaTBsbGxPNy9mQnNxNUg4anZjdnVzNWNDTzl1Ri82OGJTVFl5S2cxNG1zWlZjS2pkZEhrU1Z3d0tsTTB4THp4Zk5vY3RtQWt5TURRSXVGRmVaeDdUZWhJelBieXFNWGNRZUlLdWRCZENrci8xR1Q3Rm1ycUxINFBBay9RRS9jM2wxRDFXQ0o1cnpoc0RFVjFWMEZRMTZteVh1Qk1ZdXprM1NqMkQzZFVicy9jVjF1RnpOVlhHR1Nod1NxRE56b3ljTjJPMCthbkNSekZBQXZhODhMSDFldzhENnkvY2pNckV5STQ1NnllWDZ6U1VyczI3bmlCSFM4eUxZRFF5Tm9YTXJRb1pDNXJsUWNjNnNNTjgzbXltN0syRndKSDRyZlgyWERBU29pVFhuR3U0bGNoR21DOTA2N1E4TTlpNmhUQ2lMMzI1S1JKRVo3YWg1R0NwNGlCTVpYQjFKT0QvMjJENXQ4SHliNFBsM3diTC95S0RoZkJLK09hSytycFdvSWQ0R1lFWmJSVmxGN0w5L0s1ZUxuUW0zOGR3SGdmdkdmRXRZZVlNMU5zTmxVdEo2TS9uNDhyaUVXTG5XSzFJbk9wbGlSUHJVSmE4eEJPRHZXZlNSdG80NGZxNUxOVEFCYVpGNFdLdFVCMDcyOFFSNG9GN04rUjNHRll3ZlBUMXFvQ2RkWFBxZE81UEJHTnFDYXlwTEhsYjIxQzNTRTkxeFNPU1BiN0REZFBWQWhldDBLRHBjZThPWnJzTGhrd3RpVlJtWjRjZkQ1b0JVVThCQ2RMUEhlNllXSU5OZjBEWUFJRm5ISm5Yc0NpY1g5NGFHT3N1VUc0VzRTTmRaTytJY0wxYThJRXI4U21HTEpJOFVqUkQ5cHpxdWFRZ2hNNmRHTlVobjltR2x4TSswaXdBSXVjdDRIWXpZUEhvNnlTUmZrRUt0aDVUMHVDYlQ0RWhjSVZzN2c5UTA2STVhWWFEMHE1NEROQjhTRUkwMGlkNXpFZWRTSWpMb21xRDZUdExERzE3SVdIbThqNVBHSDhaNFNLWDNVOGtKbXhxKzU4N0ExelVudlFuMzUvclBscU5odHhvaFBrbDBYZUN2U05xT0VHTEpLYlQ3NFNOODZvS2Ezc0xZdmdCTGN5aVl5eDlvcWNlZkEvejRZTnZtNlJBQ2huVnVEQ2lnRmo2cVNKQ0QrbEFBOHVFQzJCWXQrOEhKekRBOUlLVnJrQVFVdjVBbmVmbDN4WkY4UXNGVlNnU2lwRE5ZUnhQUDV2RWRqRlI1RTQrMHBXTVhpWG5CczUwTWV4THh0MzhmTExhTFltMHZRSG1HNHJkUzcxMVp4bGUvemZPZVpwcUdjTUFjRG9Cd1loQUFnWjZYdXIyTlQ1QjVRd3BnQjBva0VCVFAvb0xRck1YRWhHOUhiSlBrVjdvaERReEJQc2g1blhISEtHWjNtU1FHNHRCUllqdFN5ZFM0ZVVrLzNONlg1VEZWbzNDLzUxbnNDRXdaVks4VXJVMktnQmRTbmx5SldFOGNmUHhjWXA1L0RpbmhUWUxZR2lGZlpUU29wd3J4WHc4aHErenpEa3BRbnFhNVJjTDZnemhFYmVOZWR2NnIyK2JseXRGSGJnVlU3L0Q4STZrV1RKbTZuQnE0SWpMKzRyVnJ4YnY4VE02YmxYTUxoNzNGaWVrQlNpRExBNmhsL1B6SWdGbHlRb3pLajl4SWQ0cmZ1WVlPSkhINHFKTFNRc0FMU0phTEZWOU9zSEYrMXVTZUt6QjZWSVR5Tm5oOStyZnd2eU9KdHVtVitaZGpmazh3OGxRUU5TL2E4L0xuYTVyNHZUTlA2TXBUSWZQcytMdktVNkdwc21aVlNGS3RhN2liOWlQd0kwT3RxRnZMaGFkdEFvZkxoZkxkVGkrTjgrWkFWbG5xbi9kemNWYW0yS2QrVU1aYnoraUFHRm5YU3ZrUHVkcHBQVUsxb0dQcEMybTFBUmZ3Z1Z0R040UDh5UWlzNGgvRWUzcnRlSUpBZ2lDN1JqdE5DVTJ5UTV3Mk5aTnNGL0M1Rk9MZ0R6aHNSdCt1bnZPNDJKQllzZDV3SXRGSlp1UFNib2VJVHM3dHczdGJoNTd0YkR4dVRZMktUcklnS21Rd25GalNHMkxKU2tpekt2N2R3RjRLM1p6ZnUyaHZlZVl1bytCM0NWY3lGbjRpdFN0WlNvTW9vM1N2eFB5aW5lbHdOa3hzWCtKK0FHNDBjNFRCVVJUYTJTTEV2dGFTTjJMeFh3M0ZwLzBGSmRRRUtQY2k1YVpWeFJ4aFN3cENwUm1YMlFKRjR1OVhBQnBLSUllZDUzbHNuaXZCbnpnUmRoM2pXeWNaRlVDbUZVeWVScVNRc2d5U2ZESzNpSStObHQ2eVQxM1p2Wm12WHdRTU1EWlhpTzZzQTB0dUF6SWNWN2c5QnJ5R1c0blF3cytDWVJwVFI0OExRK3paemJCTlBuMGZOQzR6UlVlcExBTzRaL1FFYTBkYVljU1FEZjNZeE9tUjl3Mi9rVDQ4SXVRN2t5ZHR1aktONzhhREN2cEJQNDBmdW0zWjh1MnBuUGMzbk4ySitBTTVuVklyM3h5Uk9HRWdVV29US1BBRmdWSUZ1c09OSWlUZDdCZldjQkFRS1NsNkd4M1RiZXBGYTdtNnR2c1BsNVpCbTJaWFYvQjNnZkpNTzVhUVVLUEhLdjUzT0VaTUY2dE9CNzczTWc5WHRZRDM1ZHA2TW5kemNMSDQyenhpQUUvQ3RzVEZ4QmowSUtEYnkxd2NkS09BSWJVL1E5bGNoajJPNVhKZTVkMTE1YXRkbGwzdmFmUTlDeEliWUxBRWVHbUtHaTVEQ0RCK0U0UmIwTDJGZUhuSVZqd1FSMDB5eDNvYTN2Q0IwaVBWL05IbHR6VllnOFBCTmhBeEFBZHdWWHdDWW5QZ1FHUzFSWCs1OFo2U29Qc0tRaUhwSFdTcUo5ZUp0NkszdS8zNXYyR3Y4MG1oOVAzUmYvZHZzMk8xQk5IaENkQTRnNTMrUTNlenQ4dGRTdHJ3YXZBZ0tsdHFoRDdwWjlyc21IQ0Qyd1JvajB1MnM3MkYzUks5UDNKejlxTDE0dlIvcWZ3bVp0QXRTNFZwOTBDcUNYeGdUdFFCODVBMlN3am5iTk45UzRmMjdKcWZiQUFKa2dvK09lNXZsd0NyT2liK2pkcGdtaC9FZzB0c0tMQVJZbERrbkpQL1FCc2JYdmFZdnI4MVRYNytIREZUOWtDcmIwbk1hYmhxM3U1Kys1S2ZtWVA5QkRSSHk2eXlWbk9NbzRKYU9kN1hOQlRDbi9RbExSL3FNc0UxcFg0dlJ0ajMzUWRjS08zSUxMZ1gwb3ViQzF6dGkzNUdQM0d5NEwvK24weURteFJPTDFVdWd6eFlVMkcyUFo3V2JpM3p6a3U5STYvZE42bDd2UmpjeTkxcGhKOHl4M29CeHpQd1VuWEJVZ0xQTkhDM0M1L2VPNFpSL2dham1QWkNBSTNEMDdBT0ViVGlQajBnVEZQWk9uNFZaNTByKzk4THB1NHN5Q21MamVyOVhNTnZVVWM3ajJrVDVvOFRzQkd0aHlJaUI4RG5SR09PWGZ5R3FyalR0eWVmZDc0MzZXRDM3TytYYVdUdE9kK0Z6RG9XK0V6dUFjVXRCYmorYkhrU0xSWElyekhqM3NwTnNYVE9OUUdGN3R4b3h5VVJWME5uYTROWkxVcll5Q0NDcTJCQXIwSlQwQnVDWUJ0U29GNElOcnJsYWx0aTFnUjlrOVZldFFheHlad2JGWS9URVArVytFNzZaZkxRazVBRkZWY0pJbkI3QXlBOHlyUXZIRnNMYXI4MEdCeThGM3VLOUl2MW00a25Pd0p2eTVpOCtqYmRzNEh6aGx3OWgxeDRFbVJjOVlvS0xrVE5MUTdjWlg2MmN2Qy83TG90QUM2TG9vcTVsZHNaV1JITnBOMHNZK2Q4RUFJU2I0TUFhWHNMUmkrRVZEeWZ1Q2RXNEF6c0MyL0IvZjZpNS94TzBSSE5uQyt4c0FXdjJKZ1RweUgwb3liWGxyM3hUaG14Zk1vL3hsZmZzNHl0TDByWFFSaXlXUVI1M2ptVGlTa0grU2JLK0kxZCs1aEZlZXhUQVcyZlp6Rm5hYnhhNUljSHVrUVNMTVVBMytJVmZIVEZSLzQ1YUxuZStqdm5BY1dmR1VCREFEZENMY3o5RzFEdy9sR0lDSjNycFp6aG1QZnJaaDg3QjZ1Z25tUldPaUFEeEIvbDUrZi9ZV29wMDROOUZVV2tVeWlzUUdTRXlVRDQ1Z3RpK0xlYTRCRWQ0Q2YzZ3JROFNOMjlhMDIwZytQTGVuSkpXQ2hIL1BiM1Fia2NTT2d4NDNBSG5mWVVIZnp4Rkh1aWtGd3pkLzRBM0cwYjI3TWJ5MENQcE0zN2p2T25SSjJ5TjV5b3lNR0RxUStkNXJiRXdSZXRQUlhScEdub0NCZEFqcWlqdlU3RE9LRDg1WDhJc2NQVXIvNGdlYm5wR2dNaDhqMlBkSWZTaURJSzNJT3R3VDlOLy80Ti8vNE4vKzRqWDlJQ2dUck8yTTdrUjdWN0J4a2ErWmd3aDRzVTJGV2kxYlJyVWhyVUhCK3I3cjNUR1VORm9kYllxaVlwaXZ3REFLQVEzTjBTNzJvc2owT09KZHh3Y0JYYlRKNm5TOVo0U1BBNkFsUWEzSGY5Y3UrWXJHL0xlSHJCd0luZGdINGcwalBNWGlUT2NOQWIyN09ROHRRdC9oOGk3L2haamxsRVhZVkw2MThkVmQ0SXVMN09QKzVhZi9WOGdwc0F2NE5iOXI3cTNUTU01YVJRV2N6NHZyQjFYNVl2aTFyWTdmQVRHbzJnWWwwV09Fa1AyZksyMmErZjlzSXFyWTRkT1k3RlRZVjRmbjZDWS83LzdQM1pzMkpJMnYrOEhlcDZ4T25KV0ZxaWhQeFhsZ1lDVERnUmtCcXVablE0a0tBQkhTeFNoUHozZC9JSnhlbFdMVFlkSitlOC9kRlIxUmpFQ0tWeTdQOGxyalZZRmhKY2kyb3owVHZ1cmIzOVhQVTA3VVl4UEQwenR6RiszenArYWF1L1ZoYkFjWlR5SFc5R01IdnlQQ2loTC9RMDV1UlN3VnN5MkwzZDByTUwrNm5saEVnUHl3RWVsZVlwYnBnYUYzUm95SnppSDVvSzN2WnIxNWphZHZtNkZkZ1BRc1l6V0RqbXZnWjAydXgvRW5uMXFnTTB5TUtaOS85ZmVOWVc3b0tXaUhyV1JRc0NMMzFhdTdFMnRZRDdzZG5leDZVU3hMWHpiUDU1M2cvaDhSMjZ0RnZHR3MvUnVtWWNBMlVrank3OGxuc2RGRTB0bXFhblhRTTJabHBrbkIreGE3VlR3UEtUWEs2T0lZYXMxNEJqV2ViUjlJM0hVVitZeFFIWnNuNXhaNTNXOTBBd1JoTTNGcU5NcU1YUVpnU3VDSURxMWdrdGRaWXhWSGlRK3c2Z25nYTV0OU1rMnIybkhVWUt3M3FoSXBqOWNGS2Ztd0p4akU4SnhoSlBjYWpJZUtmMndyeERleEZZS0FDQmxmOWlQU3R5L2FrK2lZUTFXc21JTlEzQmJNZWE1UTZhN1NyUCtkdVhvT01tV0NLNGVGN2gzSEx6YlU1czdZdU9jK0ExK3ZqT2R5dWloRUZVZjQ5elBYeDVtR0N3UGczMUp4WFhGeElXSmNnR256RGlDakhVUmFGamdodmpxMDltZDlMMmJoQlhLbUVXOEJGVE5RRjI4ZXBRWU9FNDlySG1EUlZ3M25iYkovOFJJL2Vqc0VvNU9DazFjOHZJdjdmWERQaDFPSmFQK1VJNlZrZnNKQlQwaDJSOTVsUGM4ZHlJbis5ZWhDbSs2dEhYOVAwS3Q5bnFENC9YaTc2RzdsNFVoU0JFZzNrcmtXZlRnVmNnSWNLWU5iRWw5NHcrUk14NUJkaXJJUUxCUUtUWUV6cUp6Y04veGovZ2ZCOVlkK2xOdkV2bTh3b0lOTlc0SEc4SFdzcGpQRzRlQisxbFlqaHZRNTRUQVlGd2lTVjgxSDlybUZnYmJPUzhSb2RIUDBjT1IyQ254Vk1YUVZjS0g4dDEyTzBMU1AwOUZhRk9vKzY5ZGJEd3dOTm4wUUJ5L3EvV1JDS3ZNc1Z5VVQrc2pxaFB0b0Yxa2dxTm81aFdCWllZN0NtcmcxN1QzTkh4L3ZJU1BJQTc5eUQyb2c5d1hNQTBUTm90QTMwMmFIOGJLek9KNm1FY2JrUW51Y2k2TXZhOWRpWHZFRXlIK2VHMStqLzh2UldTRVNwOFh6cXk5NTZTTXgvQmRQbE1oT0hPdldiWGx2ZGVtWVpUdnFEOWNZQzd2MGpybDNPby92a3RhbWdlZmtZMXV3YlZ6c3poYlB6SGg2bU9zOU9xT3VLZGZySDFXMFpIdjdXbnJsOFlNLzlubEZoZlVPVzRSMXpEekcvT2VYRm9GdEo3dXdzNzRtUVhDQXpDcXl4YjFYTWNlcWEwV1hZcGdjK2t5cTlrRnJuV0c3Y2F4dmxhZm1ZaHhpNkJRZkhITzk2dXJieUdxcEUvNzBBbzJ6Q2dkdDZzUkZCZmQ2TURuYUJFY2RIeGgwRThMdXJxbU8wOEpUV3pqRzFROWsxZmFYY1NMRG1mUXBDM1E5OXByd1BPSzJ4dDlZMEVTN3JiZTFGY2RhQzlWdmExeHBNOG5PMHpPekg2WmJXaHd2ejRrckNkbC9HdWwvR3VsL0d1bC9HdWwvR3VsL0d1bC9HdWwvR3VsL0d1bC9HdWwvR3VsL0d1bC9HdWwvR3VsL0d1bC9HdXRXTmRVODFqTlZldkliYUpIME1pRjBicmg3dFFHZEFsN2M0dHVCMWc0WUsvVmVtRDBod2ZnUkhXR0NTUnVKSStBN0FqOGM0dnluZ1BsZmx2Y0U1NDFscVhjeUh5ajRuNmxkUUxlQ2pzMUJUWDBkTEhEUDczU2g3TDhVSTRia0huTjJ5UElpZUdYNTNWUlY3dGZYV1kyVlVDVnRkSG85eURaT2FHT3N4MXo3SmF5dU9sZk14TUkwM25LY0dNUm9iU1dhVWhXTXFyd0ZtaS92aTlaM1ZocW1XMHNtUmNid29ueDZFbVM3QjNkL1ExNXVOTDdrVWxNT3NTVkJuNndwOENvWlB5ZkRJcnppUGV0QzlWNnRMM05CS0ZHb0phZGJEUm1tbU8rZUVybm1XL1hoMmVBZzJyYXR1UUsrdTNuMk9YUjJmelZCamVuRjF0SVRlWW5JaW1rMWRkZXZGL3E3WGdYVkgvcTJOR2k1b2kwRHVjdlJMWWhVajFyYWVYb0xacS80OFVyZkllUFFlUjBHSmVNOUNySTlSdjRLNUhhTzFiVDc5Mi9DWXpJK2pYQ2Zqcm9ZUzRWS2dmaFRFMGFVT1VDTG9aM0FkTkp4VGVXQ2NIaDNMNHMwWk5jTGhmRzBkaFlRWHp2VFFXcUJWSzJnTFBXaE9HNkVmQjFGUWMvOUF1cFk0Q2hMUEV2SGV1Sm02WTQ0aTEzTHkybnZGZU9SYU9BREF0RlhvcGY5NVBPVTZPUTJKQjVtdVF6a0hxeEp2bVYwM2V1OVNUNFhuemNQNVY4N3lBMk9zZ1ZaeGhqdjZnQzVnSlo0YVhoK2RNUEowS2VzRFRsUmU0eEYxYmRrNkc0QjJsRHFZekpxZGdkUlVwN015YkU1OXJFU2x2UENEM0kyU25sczEzQ3VMZWU1cmhXL3Z4WHVEaVhxQ2MyMTg5Ky9rSENuNE8vWEZ5TFNIN3QrSFpGdjl0V09OUDRIRHpMVDlKN054RFIxeVRiSm41NlBmR1BXTnRvaWhJelV1WHV0TG1pRmd5THRHQisrRFU3MlZ3cDVpR1J1bXozOGZVMHU0U0U3N3R0ZkFYYjNLS3ZOUjNNZXE1MFlkY1MvUHVBWjM5VWtnZHlENmg2QmI4R2x0anpvNHlCdDkzMXZZeDlRQi94NzcxbThoSGlsWGU4aURlRE40RHBsOUhBZlY1YzVrV3NMc0dlRzhHTTRucnEwem4rbXROTkNEeEVFalkwcGpCTUN6bHVGdlNKeTJ4Ymt2OGFXQTJqY3h4Mlo1cm5BUGFCWjFoUE1lNFJ3Q3ozL1hNdEplaDJNcGk3RWZGYlhtT1M0QVBJTXE4SlZyN3MxMmc3ei8wZGQxek9iU1U2Q24rZkJydStaSW5xM1JyaEtIdlBhMVFUTzdBamY5YXEvb0F3NXprbDlqZ3Y0VThKLzhPRm81aEtmSDRpMjhqMWJCUUJLY1o0VVlyQjVmdllLVzlVZGlKYjNWOEdLVVBQeTZYVFgwQVg5a1ZNQklmNDRiL1pINWMwZGZNTUZqSE9qZ0dTYnFLekZkNlpWalBnRjNFL3AwamFHWU44QzhlUjlYdUZkZGx2MEcxVmJTejhkQVFVbGVNMTRPMzdWV2psZmpKOVhuVTNHc2RhTys4NkZZR2JCL1c0ZGhxL1ZvR1pBWUZqd2Y4ZmhRNDI2OHpxQTI5ejRoL1VCUGp4WjI4dkQxa2YyZUZkWFluMzd1ZDAzMTF0SUdmbTdHT1dQZUFiVGZoSjk5OXIyTFU1WDk0ZG9iNE9GcmI5VEVjYkkzaXpvVjF2VU5iVzR3VU45RHpZM3pXNmhIeXlKSStmVnh2SzJEZjF6c21qQ0hpUWJyYzVVMTBDRW02aVNlSWY1czRNRTJmR3hlVTFtTG93cXVXeUw0MW1KOFFXVTk5aXpPUXVoK2pGK2JqM3IwRzRaYXR6NkM0LytndzNqUHhHL3FQZGFpbnU0Y0ErakhpeHBlcW16SFo4b2x6ZFZSU3M2YTVoSGZueGNIRWRFNEFFMkZmMXVOcmJ3V2MwdWZ1TFVDTHdqelRQVVJnbzJYcU1kQUlUaVA2bDRONkJDWVVxa0dmSlhheTJCQ2ZYRktOT1dFdXNKanhvK2VNNmhzbjZsZXk2Mk9SNzlSdDg1ekNQQ1pCTEhOYXRDbTR3UDZwNjFFMUlkNW5BYU0vYjIySnN1Zldtc2kxNzNXaGlMYXFZNVlmMnVyVThjY0pZNDF2cUZsOHBpYzhnRStFZXh2aTh4ZkNqMjVGbzZQbXV0ZTF6bDZYY1E4V09aMjVicGw5UnAxelZ4d1oxdWo5UEh4T25yeWRlM2c2TnJDMHorVS8yanZYVFgwWWdPMEdVU3ZSNXhmNDNGbGRVZy9HL3NsNlBpZXFwenJHbWhaK0ltcWVNcFpwanp4WTA4UEVxL2hWei9iOWY3UlU4NlJiWlpwbFlGWHlFZkdZZXBhV3pHMlMrSC84MXFWZTlzODc0am1BcDFmRTlIYjliRXhiRld1Mm9EZTYrZnJydGw0UDZZMzg4SDZWMVkzRStMTjdEV1JMeTZlcjcxdVAvUVdCRXRmNXA5MnUyYjA5QmRwQlhHc2VSMGZCTUlmWTdVK3ZYVndKdkxPTlp2Um9NMnc2cktJVlU4RFU5N2JWcjlaNXZkWTlCenJZcjJyNGlJcStiNTkwaCtnQ0o5N3h6dmdraHRDTUNYcm0vZVJtNGM1YnZLQzZQZ0FWME0vUnc3WHZoQndjdmRyeDJOOFRnUktLM0cwUHVpV0FCOEQ5SmhacjNZa2U5MVBleEJVNGw3VC9uY05Ud2JTTC9jYmFPK1pXb0wzSlQrNXhpb3ovUU5SMjd6WGlVaStRVEd4OTNPYWZvVG5HYW5oejZoV0VmaDZMejJsdVhUTmMvU1pPYy96ME9yOWhvbEQ5NkNaNEptYzAwYm4ya1M4dHl6K2R1QWczUCs5UkE4WnNOV0F5LzlyTkx1cTU1aWpvMmVwUkVldVU2WVI5V2RxTHdtZWpQVnloUTd2T2VSckdKREQzZTFQY0N3ZDhmUXRPWE1hUkJzc2tucGRJM1FWR2dkMW1UWldiKzVhNDYvZXcxZnY0YXYzOE5WNytPbzlmUFVldm5vUFg3Mkh2NjczWURaWE5XTW16WXR6T3A0SHB5MWdSN2wyNjBuVVNreFluTnpUVzNHVmVxV2djVW01cG1TLzhtUHdibnRndkZTaTMxdUljK0g2clR4L1pOZ1MwSWVFT2l0L0Q4VWRFV3lwVStSTGVJa1JaRGxGKytINzFjNHY1YjkrQUQrb1IzdkhQRys5U3ZXNG1uemdXdDd4OWRaZUZmM1V3UVRHck5pUEIvUVdFTlJvSGxPYjY0TkdlMWs5OEZadmdYNU8yRU56M2s2UWcxRlArc2pyamlLdTFXL0tkZFlxcWFYUk5lNkFMcDY4ZDYweDBaUWorUlhUUzczSzk0RTdyNVBYU3I1UHJzVFZyTUVaWUI1N0QrcGJTYVc2Sm4raDMrK2dyVTdaNzZPY2JESGZ6Zm9vRTZiQlNiZ0dnNUt6azJoVmEwa3ZxMDJGZmp6YXVKWVRpZldQc3J6Mjc2YUZHMWlqeU9uMG0zZHJuRmZyQzZXT2FiVGZKK3JPdFhoK05yZE5ZK1ZCSHhqR25HTmp1U2ViM3NjeDNDL21kUVBQNm5sVElWYkQrVW5yTUZDYXh3QzQrSzBrOC9wYzRieC9mMjlkdUpZUmVVVTVjTVY1V2FiQlh6VE85L29hQTRyREZWOHJ1azQ5bithOHYyUWdhQkhuUEpvN3h0c3NVWGUyMlk4OEVzL2d1SHJ2TlVaUzcyVjhvcjcrb2QyQVhKTEYzV2tBZmRwcm5XQ3FveEgyOUhNRS9QcUw1M0xweVN6b2hrQ09QY0Jub2o3YU9OWncwNWViSHVQa0Qwek9OUWFQNXJldW5OY1hidnRiTWxZcXJkK1A4OTc5WGU1dGV2bTZiSy83RWRzRHhMaUo4WGZmRnVwLy9SeHYvcjl2Ly91UC8vbTJkdVAzYi8vNjV2OEtkci90M244ZEYvNTc5bzkvcHU3N2V2L3JFUDl6c2ZsdlAxcjRxM0J6MkwwdjFydTl1OFovVDl3NCt2YVBiNEc3ZDcvOTY5dGdJdTNic1haeVVkWTQ2dW5heVRXaFFYK0FJdjE2ZUhEVE1BWHg3b1o5YnNmRWJLalhvY1l4S0x0NVEwY2djazRLN3R0c2NDRVp5d3VEOHgrYUY5amRPd282REdJZ0NrTXlpWk14OHQzQ1BYYnQwMkRaU3dmTDUxZGVIRm1vU3c4bklFcDR4QnRLSmhLRDBzR2FGWDd4di9PQzVPMDFHT0xCd25BYS9XTmdQWC9QQ3NVMzNyOWdvcGxzVVlNUWJ1UW9yVVFzV0F3bTZuZmJSSWVnMjVlWmFRZ1ZDWjJQbGZQV1Z2WTlyNEZTWjVhWmFOUHJ3YVkyS1hudlZJOVMxdXp5OWJQc3g5cXVhQXpZNU1RYmZtQ2VRMys1bWR2azJodTR0cG0vRDE4WkhXRmo2aEF5cDY5clM4ZkVRV0oyUU5KbnVMOHU0QUR4TmhrcnJWMWd5b0p4c1RSMzE2T2pGNmtoaUdTQTJTNElTQnh5d0owWXlGYXZGd0tvQlB6REQ1cDdpZkg5NzZETmxhdnJ6aTVldjNOQTdudjZOdldVNXRpMlFCUkVFQTdpRGNZYjkwdzN3ZnIzTFc1T1M1eUFaUUlDT0huVzlqNC92UGdhVUowYnZ3TUsvL1Q3MlgwRlN5MzB1dXJHbm5iWVJyUjBkYlMzaGNLSjExQWpiNldOSjhoT1p3b09hT1V3dDhuZklzbmorU2VSK1RmSmhKcVl5RmZ1NzJJRElYZUFGalpXMU5EWEkvTitrRmExTWFtcXMwNTJIZnhiSEh3QVh6WEFtMkFRYkN0aDVKa2RVYlJQRk1SaTVIOHVNazRMQURjRHNSa1IyRXI4UkUxZHZTVjcrcGcwTkdPVXNJS2lvelMzNzJDNlM1K0xKWkk3enpqNHdJY29OQk1waUlpUzgwbVQ1R1p6MmRTYU9GQ0VSamtPNnRjUU5LNjlPUG91Q2duZERHWTZNaUgzbU0zWVN6ZHp0MnRJZm5mNGZaQzAxampnNUdlRU1qcDZwaXg3Y1NTOVQ2Q1FpUU9iUlVERTU0K09qaFRIUEIxOUpWb1BUTm9ZQXhJUVNweEpLL1QxMVo2T3hZRUtQQjQ4Yzd6TWdGYzNFdmlTSU9xZU9ITlZnYlFKTWZFalFBQXVSTVRGRU1SNWtJbi9hWDF0Sm85RndCaWJOOXlBMEk4UktYN2g4K1ZtVVpRWVdCT2hjaENBMm5xeEUyVUc0a1Fna1JlRW1LRUxFNVBRbzhoYmd3SDV3ak9CaUMrQVoxVEp1LzJkTDh4ODJZNW44OEFpd00vYlJSQzFmeUUrYzNPK1QwMUNtdkppNS9pMlVEZEIxemo1NmVZNFVJSnQwRzcrZXVzT0Q2NzU0MmdycmIxbm9ZTnJHVTJZUjJ1OC8vWmxZcXpjV2ptV0UzbnRWdXFhL3A0bUhoSU9VZ09ySHcwVTdlUk9aRHpmRkNMczFUcjRTWFB2dEVldzMvcUpERVovMXlDcWtnS3JMa2VCcmtFVDhzWmVVMXp3NjJheHhXWHk2TVNhN0hWeGtMaHZWVEF5RndoMmFBcmtPWUZJN1ZnaktMVGtCT0pLd2JBVnlIVzZ0clFWZEFvNkdSbXljcEpXSkRiWXViNHVDZGpoakxoSmFpU0dwUGpjR0F1RXZBNFg1TVNmOVFVd0FBUFZFZEJSSzZYaXh3ZkhDaUovUVFFaW1hZ29FZkVvS2pCa0pNNGRJMmppV05uWHoxc0NlbXp1M3JscG55WVJJUGhkWXVQZXRrSkJMS3duRDA4ZkIxQlEwdmREZ0RwamNxMjhTWmdJOUx4cEdKa1Zvc1U1QndKNUdaQ1dHTXNTTWIyUlkwWTR6bzFnSGJkUDE5OUR5Sld2cFFMT0V3YVViNEtSUFRFaFoyQ0MrNFliVll2VjVlTDcxWi9sTGVHM0xJa012Y0drZVUvNGF2VlhGWFNLR2lIVmpJMUlNZmN4K3dRdjRrZGVyQzA4SGE5dGlJZFdnWG5HY1JrdGJxcXM2QVB4aG1zMlpaelQ5TFJBbmJaNWtRenY3VUlSTkZwN2NTdUJJcTM1eE5ZUUJaZ0lCcWJFMVA3UTY3UU9Yb0c0TlFldFdDTkI4R2NrKzEzMTZLK05oOHhGUEhhQkRxTHRIeUE1RzVIZndQR0pJR0RhSGFadml4L0hjWVJlSmhLYUVYQjYvcldCcktxb016LzBPdEFBS21ucVpDYUROTjVmNGZsbTQzTnJ2U0lHUXRaNDErdU9qbUtPM2ROSE9HWk9YV0prdlEyS0RkSXUxdHZzUEh4STRSZS9kNzUzRzJqaFdQMERnQmNTR2NkNFcrZXlabkZYVEQwRG1yTEdHUk1WOXRQaEhLSCtrQmxyMnhOMUVaaWpYNDdGNXB4MjZBRkpJanJDdk90Q0hsZ210Q0Y3NUxkRm5tNGZQRk9UY0o3aUovTzF0U2JQRVlUMVZwMjl5WVR5SnMyZmVNOFpUMlNYN0R1YnpVRGU3UWZSajFiKzlkMzJkZkZES0d6ZEp0R3dtTE4rTTlNNGVVcDBDSVFtSG94UEptNDdIU2EwbUdiMW1CSG55akdkTUREUFpRQUhFRlgzVE8yN3B6ek5aMmx4WS9sQzdGTWVUbnV2RHhMUnZoSzl3ekdFYTlKOHNRUWNJNG9CdmkzVWZRQW1HLzJJekpWUUNyclBST3lSNUdMQy9DSnhrdDNvUjdSSkgzcGRmQmFYR3hmWkUvVWNtT1ZnbHN0Q3FnMENWQ2g5YlFmdjlINStnL2tuTjU5L1Q0YkhuaWI5ZW0yM1BHdjEvRnN2VVlQWHhhcDRiblg3VWFEVEhMQk1uSTNPQ1JEZjFzZDF6YklsbGkrUWN5RThCb2thMjhUa2ErbUtRa1JFbE9HMkFlWnpHV2p0Q1YrajZTZlBHNmU5d2pGazVKajd0TmNPRzY4RVBMT0hzNnM3bkwvcTByYVl2SllYNWh6OTNmZS9DM010TWc2bmVhQ2d5SVVZc1RmM3pOWWgwTU5VQkVPVk5yRmZoaWVuZlpxL2RYMjR4aWlXUHI1ZlJyc3pqclhNRkVSSS96QVZvK0VoYWRWUFZnVWlZYU9OWXhweUdSSEkwVkZzVzJnWHZHem13L1p6Mm10djVxK0w1ejlxQ29yeHVJZk0wdzVlMzBkdm9VYnZYWWpGU1IyTG5pOU9IQ2xnbm11aW5kTWQ3bnA2VkViU1FLaFRhNTg4RDVmenYvaytXWE9Nd05oMWpuUEcwbjJ5Nm5QRWNUZCtabmdjSFBNY1h6YVlCcFBOYjROMkt4eFlXM1dBYUx5ZnpPZXY4bTcvdXZ5eEcrVE9iK25YcTdXVGZrN0c2OWY3b3EwcElSTWFiNldnMGV0eitjZGdYRTE0RHN4dEpsejhNc3lNUjBHUW1EYTJoZmNRSXk3V29JTy9nK2hyb3FwSUh2MGN6MFl2QmhwTkxXbXZtYWpWTjZoWit4Z0ZVMHNlYVdPNXJ5R3RwWTZsa1RhVFJ6OG5FbklHNUQxbElGY2VVM25kRmIxZVh6T2s2UGZwNHNTdlA1TkgvYW5VL0lrNnJZRXhlNkl4MlNnY3hLTWthQmZrbURSV29RVE93Lzg3UnFmNWZPTHUrN3AwWG5RK2JZeWFFNXF0bkY5MkxnVnEreEhlanh5U256Q1JYU0lHUEZFQnVNT01XOXpNSEhSSkJKZnZpMlpXSldKNVpuUndUVm4ycHB2NThETmtMVEllbmR0MXljS3hnTS9nR0FKSUVYb0gzOU02TTdZQU1kNkxHaHZyT3pTaklLbEkyQ1g1OHFmeVlnNTZpRnRIVDBmaFRSS1hBT2FZNmEyZGE0NktnQ1Q4SERaMEJBU2FSOVRNNkxXMm50SWNlOHA1YXpkV2M5dFNUNTRPUXJtaTJaQlEyNHhTZHU5NC9wRVlpRHdIWW5EL0ErOUJSMG9Jem8xNVR5UG5GNDVkYlRNNkROcnFkOXVjZ1Fob0VOTTk2Zjc1UUd2Vk1QYUhYbGZkMlhBL0JEUVQ2SzBUR09JQWVadVpZYUM3QUpkaUlVdXBaSnlmOXowTngvbmExdnNFZ2N3Unh0K1BXeElEemxkZkY4SWM2dmFQMEk4aS9ieU5wNXhYK0h6ejFpdmhlNTV5ejRzYWRXeHM2LzVaRkNpa3owZXZ3ZGJXcnRlRkhHZkhnSGhVWEZ6eVFBRDhmRjlVcmhKUld4QVplS2xNcnRNRVlZSWM2ZCsrSTlvYWdNa0sydmtLd25NOStiUnBlUDdNcUN1OEszNlcxN0h0N0l6T2hLcXA2YmxvZ2xyMkhNbVlnVUE3ajJGNlhaUzRrNjhZNGM4Nys3bDRZUTBDTnlOMVFVMDRkczFBOW1QK0xMSTlrQW9Pa0dkSGlaL1drTmVKNzllKzZ0V1BQeWx3bVJrOWxSRHFydmUyRE5makp3TGhlbzMyTnN6VFZrejZaZWV0cldqcFlFRk1lZmhaV1ZiWHNJYno0ZVFFKytGd1FVZytzeGl0OE90K2pQQVp1S1QxNmpvQy8rbXdyUDZoTTNPcVZiTjRQUW54MXZneHBnRWVKUWM5T3JjcUl4M1pFL1hnV1A1OWdpeU9sU2I0UEcrdUEwSjBsR3pUaDdIdGRhSVhORG5OL1FaYXVrVE1lT1ZNNUk1Qm41MTlUWERpUmdWbHRTM2htaThFSEd0RWxtUm9nd2pOaklYMGREV25TSDMyaGYrOXpjU1hOZEZNVXlEK3NyK0JtZHZSMTZQSXFkVWpzSXNOT1ltSlFZTDNEUXY2YmpnWDN3Wm1Jdjhjck5SOGJyNFlQMGE4cWJ5dmVMMm5rWnc3Y1N3U3M3RzF6TTNxSjBIS1FMYTN6Qmdxa1Fwb2I4OVBudVpqSlF5OU9BQk1DODZGeUhyV2xzNU5nZDg2ejJOOHF2azhDZzJFSG5HZTRiaFlJUC9XMjJOTGpSWFYzMFZpTVJnRW1paHhGTFFpKzgwUEZvK2NIRk13MCtvYUc5ZnFyd2FXR3Zwcm85blQ0YXdJOFhqM0c4TzUzUUFTM1I3MmIwWWlZQ2JQNjh4QUVNU1IyMEdhbWJnOXpTZWxNWTVJVkdWbWVrK1hQWVhEUTRnMk44SGxCRlBscjUxb1lLRUROVnJkTzNFVWVicVJ2aTFVeVYranFDQ0c1SURybXZFais1d29oc1BFaDZoSWtScVJNZWJtaTFSd2hPTjZTc1kyU25zdld0ZXR0V2FLemJmcUVORHFBZmx2WUFRRVlIOE96RS9Fb0lUejRGa2V2cWdqRi9vYnorZGhKOWgrcGxZNm5FaE5DKzNvUGh4NmcwajJXSy95ZDNrL01tUWpjS2MvaW12MlRGUnJWa0VnN0lab0ZTUDJqSlZ6NkRlRzJabVdNOS9nNHRack9HZHBmNHFKa3RYcDdReVhzN1RlWHBrWnJnMjRJWnIwaDVBYmxKZ0hWai9EQWlhWVh0TTg2VUpvbldLcitHczNzVVExK2tLTndiSjNHRTQ3T0libkJMZWUzandHUU00WTc0Q0F2RVlIaitBNGN6bXRxNkRJQnhJVnpnMDQ1NkJPenBZTy8vNzlPSTdoRjNvZTgrSFVQNHpJV21WanVNdjFrMHNGRG9ETUhidlcvRE45T05vRHlhL3Y5L1I1TjJ3VTlPT3E1WkU0Rjd1ZlEvSStjcGw0WWIzNklCVXQzV1oxTmJUcXRVT28yZUh6MUlabmV6M25Yd0hMVGZMS1Y1akhCQitIOHppUFk0QUZmc1prQmJHOGFHQUNuOFBqdlI3T0hmT2NPbGF3Y1N4ODdmdG56MlhjNStpdGlCbWUwem81ckprQkVFUFBFZDRINGZVWnFSZTdSRHhGK21qTmtBdXkzRGNUS1JSY3JXSnVVMG1ZNnBabzJiSnlIVTBVRnN0TW9FaXVIZG9LcjBWd3cyckhIQXZmT1o0N3BsWWdxTURJd2h6UGRpQnphWFEvTjZwSytxNWkvbHdwWDg3SXlRL0JBMnFacUpjVFJ6dXZteE9vMk5yS0RFeVBYYXVQWTVKc3JlbWlNUWJCek5zNGxoVkVFNml3VkFqelBGRWpKM1lBbzIrYmprUk5rTU9nL1RTZktzM2RmV3lNT3ZZYUk4bHA5Q05mNGpFQWpvZE9ESTk4bjV4YjNkQ1JrWDdyR2pweXNuQldYNERlckpCejgydjNJYmFKRWh5M2U0MStzd0orZ081Zk9ZemlmMFN0czVldnNkU0tkUXdCTjNSaGpFUG1JNGlTTVVIdnVZQlBKZjB6TDBZNDN5b1QwZDFlQzRHb0t3LzZleEQzQUtmSUJ3RVJFQmsrZ0FpQmpnNVp6bUpRb1ZqdDVOZXJyYVFQRXBQTDlaUHJDc281QkRmT2VGZ2c4RFZNTjhlQjFFZGphYThoa2hkZnZOWWFqNUhSR3l4VXpTNHlYTHBZZHd4L2M3aytvSmZaVmxNdnlaSFBsNEQvVk1LUW1DT04vL093aU4xaDJ0UFFaTnFtQmxaNloyNnYwZElGd3orWWE4Q0pJM3M4OUpYd1d0NThJaGNrejFIZTUycHplQit3OG5pWlAxN2JMY0M4L201ZTRHZ21tK1B2U1NHT0p1SVkxWnBpL29iWlhQbDZhK3V0QlFFUU1qNDh0NW1sUTFxM1E4bEhhdTVqVXc3ZjQ5YWhwdzFyNVpPamFTZjV1OWNSUE1vUkk3WGtVQXE2YW01K2VRMDhyMGFKUXcxcGJmTU1vZ3psb2plZE9ZaXdyRmNmejA5aWNqKy9rL24zUG43NXNSd2thdkNhekJuV2RRN200OFZ6Nnhnb3pkcW13MU1pUUNXY0kwVEFqNTNmTnNUcS9MejVDR2I2RXV1Nlp0eW9Xbk5zT1h5UUNhdUFOYXQ1N2hibFl5U1cvR3lmbUdBd3lIUFlSKzk0VGFKZ2FrbmF5MWhDMDVuY0doZ28ram1aMFo1Z1I3Tm1jbXRxekVZVEF4bDV2RnNCWjFlY00zei8xTTlOZXIySk1RdjZVK2xweDYrUFJ0UEpyUFZteWNidkV3bTlNVjRNY01qWDQwT3Z1dzBkNkNNQmozVHZLYUtoOHl3enZQeFBxVkhwVWUyNWcvQm5KdGw2NEhzNXpBZjRtK1FsV1c0eklKakhpYkVhem9mcE1IMHJxWk93WHVlZHZoaFpnNUNQWE1mbGd3ZUwvVjdFRzlMd0w4TVBjcTdRM1RyQVJTNXg5MzI1ZmVJVDNEVmYyVzk5elluOE9JcmZxNHRSRi9SMTFhbXJSQ2NVbzhRMW5hYkFjZDI3WnBEUTM1VmhnaWcyZ2VDRVJLRjlvUWFYbVVRRE5zdGovZndZTlloSS9kTjhQRkhSYkxWaStKeWNRYjJubkZjbGdzNml5U1VlLzUwSCtZTWpBLzV4b1U0Y1V6NEdYQ0RWMlRybWVkWFR0WmhnKytBM2lMOXZSODV4bk5ka2ZGa1JVL2plSGM4OXBRbTVrSmQ4SE85VStvdy9VRSs5aUh1Wm1Cclowd1dSY2RzQ2tVWEkyWGkrRDRZM3dIYzk4YnJBclRYRDRvMjJIN3E2bHI3U3VJTnhLVjhuejNGLzhaejdXeWFndWJvUm8rVmpxOHZhSE9VcXA0R0Y3NnNQZFNmQUNIVFZvOTh3MXZqYU45Y0g1ZnowRTIxalc4TU41ZjRzdlliYWhEeDNzcHIzRi9hOFo0YWhuNFEwYnMvamIxOG5mdGtZNHpNSjV4VXJyMEh3dWxSSU1HV3ZEZUo3ZUNLV016eXY4L2NBZGQ5dHIzditrY1YwclpVemVRNS9uenl2K3dxNWJqL3g1eis3cDNudUdaRDY2N1ovL2R3dTYrdGdFQzdXWHZrK2FBM0YxdytsKzlXZCtVRHVlUVgzeUhoWE1GYnRUcXZYOXRmQ2Q2ejdpZnJqWjFzVm41TmdPRlErWndTQlZzaGY2WnhaRUF6ck9HL2F6L0VIc0dkUXJScTBlaFBPeURzMUw5S24xanRrLzhycWVOV2Y3WnF2UWZKOG9ZWUhBdkhUcTcrMzdiaDN0WDZlVzcvZjJiL3hYamtqWThkL3grVTg0Q0pkRlhSb1pteWNFTmNkeVBCWTNQaGpUSzZaWVg1NExlR0RHZzVrenpVZnBBOUFjYzBPcnlrWlJZYiszSWlDbmxsSGI1SEYxeVN1SW5Vbnl1V1lRMXk2amlSWFo5aGpUY3Ixcm1EdkIwMGUyWWQ2TE1Xcm5JcnFwVE5pVnRIb3J3RHJINk9Zbkt2R3hyRldkTy9tcGcrRW4weTRRNkd2eklIdlJ3VzdJOXZjNGIyLytWa3V0NjFvSjl2c2J6M1F6VUoxKzlBdnRxV0dkaHp0WE1zZ1hBYXJ6K01IL1AwMjBkc1JuZ1BCRnQ5ZlgxZjRWcTRWQTJNRzhTalVFcHNPd1FJUi9RV3p1SjVWS29CWXY0N0YzaHY2NjM1WVVJdUh2YkhtdUk1Z1A4Mk15ZkUrZDRROGUzMkZmeTdHTXhiMnVQajV3WEN0SmU4ajUxTkpmYTYwNTFVWEQ4VXdzalhIOFBlTVg2QngwNWdNVjNiRENGNXZSbzVwcERTUHlyVE9TZ1RNWVQyWEdJaFhuSC9YdFJaNnY3TVl4WTdWajZpcDRZcHdoUjJ5NXVCY0pPOGpYSW84eDZQZktPY1JpaldGd1VKVnIwM2xpYmtSclROczhSNEpwb0tvaitmb1hjMmwrbjBsL243UVNmcVRqQmNxR2xsODZOcXlXeUxVL0VHeDdncTZLVmtNQlZwakpmWGJBZTI3VmR3VFM4WGthK3lKUjMrdGJteXptVDRjdTl6b24xeGRPekR6REdHOU0wMjh5TGI2TzljRS9oZmdIT25adExGQndEaGl2SmNGcVZtZUkyWVlPbUI5QmJLK0pvNUZzSWcrNVhzTjJ2Q2JWb1JIUmZUUnZDcW1MVjJVZnUwZlgvdkgxLzVSZWYvNE10b3Q2MWtJNjcwWW42ZUdqazdOQ1dOdE42dGpubEZuYnQ4eXp6T2R5SS9SZ1dndnlhSGZIUktzRWFuenNiK3Rjb1o1SEtPZVlabksraFg0dVVPOU01Ly9DVndPdk9laDFLazI5cVh6T05DMVg0N1pCS3o5bzg4M0pGeTdwNSszZnVOVzNvdHdESXR6cDhGazF1d01wS1k2bmMxMk56bG1MS2NpMTVCOUJWKzNlUXd5akNDK1ZrenhmQ0VZL2szVTBGa2IrSHdMZTNxeFBoNDkzMDVPb3grQ2Zwa201cnFNbzhqNXh3d1RjbkJNbkh2anY1WEU3aGJGcGhSalJiYUJqdllQbmMrOERxd2xmcXcxLzN4ajNTcnpqOWVGSzlkWXhyUzJLM0IrRzY0ZTdUTEREcFhsVDB6N2JzWDZSYUt4WjRsMlh1Um82SlRUd3pTYnpaN3VoSzU1bHUvbnNIOGxGbzN5azhnNkVQQnp2RDkwZUJDK1NIWm1XbDJkc2s1Z0lqWFhsMlBtcDF6N0IrK1RSQytDOVZ1OEJMRHFTOGNhcGM0YWxaMWZ2S2NBcHJPNmMvU0lNZHhxOEc4ejluUzIvaHBpMXlYRTAyVCtxYlZ4TURCV3hvUVo1SUZSOG96dS9mUnNwamxCR3JSVnJnY0haMFNGK0lhY0k2QWR1SEFtb2hGTzRaNGtHUFpDblhVUFBkM3hRMm9tTzlzYVNiTUdXdUt6MVZjYzJldlVublBEVzljZ1l4WnNITTdyNHhyZ3VibkdqYStleTNyUTBjRzF3S1NvS2k4WGRLQUhGc3oxUjhWSzV3QS8rNXJ6YXNZKzE3NHlrR2FhM0preEdtaFpjMzMyekpOaDB0eDZTWXV0dlQyL2wrZnkzbjJtLzl2aGVxZTliaENTZnFrR2ZiOUhHQ1U5cEk5ZWlSZUJuMU9SRWV5dDh5dkNaOURCU2ZMOTVUdTFmb1pGb25qanFFeWpKS1h2Ty9SMHBEaFd2L2tnSG4xNS92aC9CZHRTd1dDdE9FK3NGTmNzTC9vTTFlZkhSWDhqRjAveW5LL1A5UmN1Y1B3a3R1d09kd1g2Q3dmOEgyZ2I2S2VTV25CNUhGcVgweXYrdm5mRWROZjV1UWJHb0k3WkRFbmRCMkpySFBldlhMTUpmQm5vN1psUFl2NHJhaE1mMkw1TFBGVk8zN21tUC9ncHRIWWV4T2dzanUrSFB0RnlLdEhKSERIamZjQklGK25zVmpkelZCZUIyVnpoT0dpc2hLRy9Oc3hLQm1xM2pSMWxMeloyam1tOEFHZFo0L3c3a1l2TFg4djNHRFhKTnMvSENuV2VrMnMyMHpMajFUbzFIcnpuK1EyMHg3KzcvbThlSGIzMVNQWk04QU81bzg4aGFpWHpPdUdTNldsVk1KS0VOVWJ5dGNzMTJOdjFkQVB2STh0QVB6Y0pWa2NEZkx1UDl4aHlCcVV1UHZ2bjFYQnRsVFE4NmhwSzVuMmlhdGRqeDBvTG4vczR0Z2J1TnE5SEthM0VWYzVIR3pTM1JEMGpvc2ZNK1BabHY3MlcrV2tkRS9QYTlVWThWc1NqNjgrNWRya20wK2V1VGJtTUZReWM2NXNqVnpVbGhiTVQ2dGdsOTd5bjQxRmExeFhyOUErczIxSU5ndk90UGZPUlBYZklhMUMzSDNycjBUYnpvWnJWNzR2Z09GMHpFdHRzNGoxbDZ5bk5tY3RqUXBMZjRMVVV4T2hBdEJXQXR5T2VuZVU5RVpJTExGMTg3cGJsMFIvS2NlcldZRE9jMkFPZlNhVmVTSjAxbUJ2M3N2VjNnKythajNtQXc5YndZclFhdENsZlZ5Zi90dGNqOENVQzdYS3p1UUlzWml3RDk2dTRGbHpmQU53MmpXYlZNU3JVbVJTdmFZMUtOQS9xM3lmcHhhRzNoejlUMWdlYzFkaGJxOWM3S3ZXMkJpUnVUUU9jSjY2SHJ4L3ZhMG41T1hxL1pyTm56NzdVZUxVb0w2NWd2Tm9qK25JcnQ0VHpWTnBIdnVXbHg2LzdSUHpoZEcwTFBINGRkRDkzZmtMNkE0Q2QxalhBMGdTaUtYd0RKWDZNRG9VMURkRXpDdlNHaHZNeFV2dkF0V2FhUXZmejZlcTlZZjBjK2cxajVzZmF3VmRJN1JxVmNqTSsxcXNwT0s4RTdoUytuekhuYzF6VzFYdmQzQm1GNCtiWWoxdDdnckZYbWFma2hVNXJ1VkU4SWg1d21lOWZQTXRoYVFQWUQvdTdkeE5xSzh2OEhBQmRoc2hwUDgxQjI0VEc5WURwQm53aU5lbG0zTjR1QXIvUG5MbTRXRVBzYU9NSjB6OFh6a3V5ZDFPUExsMWJlSG9wUnFCK1RiWG1QaVpnay8rTStjTHg1NHpiNjNiUkhuaTdNUW9kTWdiWlBZQ1huYkhGT1NmeHhES0loaTMwVi9xWlIxbHVEajBkU3VOZmphdy84R25rUGgvVXJKMzdEajZWNlhibDYxZHByekZhemg4WXk3UVdsTGU2TWhSMElQbFJWSDRlZnV5NUhHM2kzUnM1blNEeVlzUTVNM252UkxKMkJuSG0xVGVJOCsrL3hDTm42NXpVYmNHSEp3WTg2enl3MUtOWFlTMGJNZkJhdUw3bUFIajR6d2ZQeFBzejhDM3dlc3JHaU9TZHk4RHFKL2krdmU1cVBwemkvTHN2czNzYnJCazJ2Sms3Vjh4R0dBemlPMk1QMTMxdURtNzlQaEtIeWZSY2dQaTJ2RjVBdUkxNGZPbVp3bmxHL0V3aEp0eVNXR3ZQL0licjdCZlJJU2pSWjhUcjB6V2JXODlDKzdmRjg2bGlEQTNlcUk1U1hCOGh1dTRmcUZXVmF2NEpzZUtDMU8xc016b1FEMUUxOFpRZ3NVMTVqK2VubmFoYnFxa1hBejVPaDlvNjBVMWxmcUxadGVETXB6cGpSN3dQa1RrUXBQeE1FOCs5Q3ZONDF1MGZuUzVhRXA5UnFEZWRISE8wZGVKb21mOE9sWHBwcW52YkFqM3NHT2RrUFIwOXdUeUJYaWpUR0NSNGZzOUVJZWhzTllhMGQwTDJPS0xqTjk2VjF3U2dkdHB3ZFVSd0NlUXNJMzBlaG51SDJ0QUlqeUhvOGRvVGRSMllHdDU3SmNkRUszTE9WVHFiSTNiL3ZlNW80elhnWEtSRzlTTWNQKy9HQ21EcVdINVdlVStudjVmdTdZQ2pYMEJ2MzFLbDkwbk5QWDM2bkl4SytsU2VHUjFFcjVZeWpGOU9XMFhxN00yNHMzK1BwQTMvTi9RdWZ1emVJdW1QL0d1dFVuL0Ntbmt0aTYxcTF4YTQvMmZHbXhYanB4Mk4zZkIrTmZQWENPL1hPdEZZUDgyUjJmemx4YTFHNlhyQjY5U1V2cGZXaGRwOStJNWVhWjNwZVdIRTJzNVhab3ZTYTJwY0IvUGhlSnE2WXcyeEd4bkxYSXpxbWsvenNhTHRIZlA4d25GNDBLdHhqbDdTak41MWJlL3I1MmdRajQ3ZXBGWHFIWHhmZDJaNEhwWFZaTVhlM0NMTWUyMmE5M3B6b1QrNDZPUGQweFo2bld5T3I5TWZtMWR0cnc3UWxuL0dUR1R4LzM4T0l1bVAxMm5MRzA5a1Yvajh3OVpNaFQ0eHFVSGVxYjBWZnViS3YvNU9ybzNQcG5uUmUyaGNjeXA2RDh6RjE4L3B5VmJEc2w1cGw1am5yZDhZN3oxVE93MU0wSE1vMExVdnVNOXJqdkhPdFViU3dHTDFCam4wNy9yYnJHcjBWMEdIYjh0aTEwQUp0emhIdWVTVzIwcnJSUHF2MUcrQzZ2RUFqbkJlN0hkTXRmNEFQKzdFMnRZcndEVlU1cjNoYzhhVVQzVXhIMlAydWJhb0dRcCt6TkJMOVJ0cVpDZUVpeXk4bCtJVjhkd0RublBadmtuT2pJYmFySXE5S3RUUnF4dVBacnF4TlRYK002MjVuRzl6WjdUekdtZzFqVFhKdFp4bzF2SG5ZK1VzK3czQWtEWmN2WlZDTG1zV3JtK2hOa3owcTMwOStPbDAwYjVFSjZ6eS9sV0d1Ny9oYWRDNTVGSlFiLzJRK3p4bGZWS0dUK0Y0NUFuT281TEgzSHUxdXNRdGY0cXNscEJoWnpUWlZ6anZGN3lwd052K0lYcXk2c25WNit2WHpmU1FhOWVObFRDeWxUMGVqeDNSeVlaZStuclFWbC93bXFIL25nWktKTmw0UDRyOWNzL1JEbUJSeXpCN05UU0RJcHgvMXRYODN2S2VoVmdmNitLOUQ3L2VqeHhGTy96YjhKaGQ2ck9PTXV4OVhkMXF3cVZBbVk2cDBBUDNZNlM0RnNGVVpONFBPTzlyUm5halNIdmxRa3VKWXpMUGtXMVNQY0U3bWlZUG10TjRYMTg3VnMzOVF6TkNQdzZpNEZMeml1dXRrTHFxSDZPbFkwWkszdStnY3lqcm9WWEdBUlRxRWY4MVBPVWFPVTBsYmQ2NnZHV3U5Wk5wVjd3K25IOVZ3bG02ejVPeEJkelJCN3dZbml2eDFQRDY2RG5tZVovMUFXZnpyTVlqZUFueGRYWUN2ZTZKRkwwWjdkYmJlQ1pyZzNKZVhrMnNSSlc4OEtQY2plS2VXelhjSzQ5NTd1cEN1WGZqUFdudWszT3RRRk1LenBHQ3Y1Tm5QTXYyenJ2dkRYUXRjUlFrZlFLSENldDVxcmRTWDRvNk5YenR3a0RYaGw1amxFNW1ZeEZEUjJwY3ZOWTNQTmlBSVZjbDBQR1puWTkrWThpOFdodXVIaFhwVUZNdTBsalVnWUY2cDJzMlpjZTY1eEZTWlQ3bTlySEt1WkVoN3VVWkp2T3VQZ25KSFVCbkZIUUxQcS90VVFNSGVhUHZld3Y3NklPV2FoVGYraTB1MFMyODNFTWV4WnZoV3NWMXVUT0NmOU9sajJDbXphMXh6YW5wYkhZU3RTZEw5aWNTcDdtUSsycTg5ZzM5dXU2SzViblpQU0RVTjRUekhzMXdEdEVDZndnL1ViazNhWEZjVXRHL2tPTUN6anZiTWlyd2xXdnV6ZnFJdlAvaDEwVUhXMm10OEh4NC9MV2paWUQ2c3FkWDRwRFh2VGI0bEZXNDd0VmVNU0U0elB3YXkzUlpEc0IvV3ZlM2VHL054VnQ2R0ZYQlFGS2M1K0doNTJnbC83QVB4VW9WZEdrL2ROMlRiZlZEejBSU0ZZejBwN2pSSDVrL04zTUVOZlNobG1KRS9qcXZyOFM5dkFCak1Zb0MvSms0U01XOGdjeWJWWlY3cFZyYTBCUGFlWTBnOGhjNW43NjliWVUvYzd5YTliRDZmQ3FKdGE3ck83MlB4TXFBL1hOTmcyR3J0M2FEeExEMkdtMDlQRDRMOEJ5RGRRYTF1ZTZLOUFQMTg5YU9odzlmSDludjZRK3ByK0huZnRmcWZMUVZiU2ZXYXp6dTE1anBMd3ZqdUt1eVAxejdNVDQ5ZXUybDc2RGhKZmVObDgwSDFzR282VGVNeUlQemtzZFNSS3VPK0Z2UjYrTjRtK2h4ZzU3dzRnUTFhVnVaVjFrRG9haWxDYndEZ25OSUg1dlhWTmJpcUlMcjNqUDk3WWQ0NEFseEZvNU4zaDVUSDlsNWpaRTBybHNmNmVENDMyQzhaK3BmRHJyUnNkZEExRHVDYTNpZEFyTy9vMXpTWEIybFpGNGV2RVRkZVVwejdWaWdjUUNhQ3Y4K3puTjVMZVo2bklqbUoraHJFbjJFaHF2L21IdU5nT0E4cXZ0alJ0NGE3Y3YxOHF2VVhpVG1HVlV5ZDdPNndtUEdqNTR6R2lyWloyclVjaXZqMFcvVXJmTWNBanlQSWJaeDJzeFR5NGdjNGdraTZNTThUZ09tWnE3MHA5ZWFTRC9vU2h1Syt1N21kV3U1QnZ5MWxzbmhRZlhzVDN0enNyL1ptYWQzOUs1SEtkWEZWanpsTERQZlc5Q1hyVmkzckY2anJwa0w2bHBhSlhhdGViWkg3MTAxOUdLYzQ1NC9sUDhZVm5peXplWUt0Qm1JdC9EUkIwM1dZT05ZeG9aNlgwWENNNXZieFB1eTBya09XaGFONFR5SVc3dUE4c1M5UkYzN2NhdFI0MnhmZUVvTHo5a3lqQWo0czM1a0hHWks5RDJuK1UvK1A2ZFY2Wm5hemlPYUMzUit6VElOZys2RFk5aktYRFdKM090NDg0QmNRQzJ2SzFTUFBaUVAxcjk0M1V5SU53Vy9Tb0V2bnRlclQyenppV0RwNTJYK09UZHJSb2UvU0NzbzB6cXZYTWZsL0RGVzZ6dDY4V3p2NGIxdWNtSlk5YjJJVmZjYmFPK1pXbklYVzFqbE9kYkZlbGZGUlZUekRqemQ4azk4akkrZ0d2cU5VY05yOUZkQy9mNktHMEl4SmFmYlBvN2lQTXh4azZtT1R4Z1NManZYdmhCeGNuZjN6cG5nT1VsMFN4RHpKV1M5MmpRd3ovZTlOZk1jYkdWVXdtc3E1RjdUL25mbE1kZG92N3c3a2oxVER2MDQrcDcxVGdVYzhYcDRyVzIrVVBzMDN5Q1kyUHZhSUF2SGRGZ05QMkphUllCQlUxb0hXNGwyem1mbWZKYUhWdTQzekppV2ZLYnJmcW1OenJXSjJMd1JmenR3RU83dm8xeFBuK0x5L3hyTnJ1cjcvTkpUNUJQUmtUUEtOS0wrVE8ybHgzZzBpalVNbk1QZDcwK3dIc1BHVTg0cnY2UWVGU2pRYjlvR2JWV3l6VDJMZ3hLbWpRWGVnVis5aDYvZXcxZnY0YXYzOE5WNytPbzlmUFVldm5vUGYxbnZBUjJjRDNqY2lqcWV3UFhqMkZHdVNiZ1R0UklGVDZtak02OVFyeFExTGduWGxPeFhvTzB3Mmp3d1hpclI3eTFjcDIydTM4cHg5d3hiMHBsVC9BdlhlS1c0b3hQQmxocVJmNnFNRVdRZTNvOC96N3Vqdzl2ajhZTmJ6MFE3MTJ4V2lZMXE4b0dyMWhBK3N2YXE2S2RLTUdZbGZqelFtNElheldOcWN3bG90T3NsOWNDYnZRWHlPV0c5NXJ5ZGlBYkdDYzVNQi9pUVRLc2Z0REVxcjFWYVN5TnIzQVN2eXIxblJoTGhBSkw4aXVtbFh1WDdFL0N3MzhKclpibFVKYTVtalg0TjdQMmxISTVIZXM1V3Z4YU85NVF5ZllVYkhyYnNjNHZUZk1aKzM0Undzc1Y4Tit1anpGaWRuM0FOSmlVNGJLSlZIZm9MbGRlbWJLdS9kUFZJeWZZcUl5M1BhLzltV3JoZGxEcW0wYTdoLzRwOEJhM0c2OVhjMDZPVTVXYzlYVnM1ZXV2QWVQQWNHMnR4MzVzRmp1SGNoSG5kd0xONnJSQ3I0ZnprNkMxYUI2OWhBSy9KWDZocm5Pc0hpdFljS09lZGR5K08weU1jaXhYVmhpcHF6NVpvOEJlTmMrSGZhdm16NXYwM3U2SytzT0FYT0ZFNzAyZzQ5M1J0NFpnblVuZTB4blBQYktWQisxa2FFdDJieERaSGtCL3lXTHBoaFA3YXVOYitwZG9ZOWtUZE9jQ1p2emgzcnJ6ak15MFF5SnNuemIxdEdYZy9UbC9id1R0d2p5TnBZeVl5NXcrL3A4KzdZUnEyTGpTRHVaODhxOG0vTFZUSlh5TmFDMUJoMzZVZXF2blh6WDdpV0hSZGk3RVE0K1NtbS9sN1Ezcjk5ci8vK0o5dmF6ZCsvL2F2Yi82dllQZmI3djNYY2VHL1ovLzRaK3Erci9lL0R2RS9GNXYvbnJ2Nzk1T2I3UDZadUhIMDdSL2ZBbmZ2ZnZ2WHQ4RkUycmRqN2VTaVRJbXdwMnNuMXdURXdRRjJwZlh3NEtaaE9vaWo0NkJobjlzeFVhenNkVVl5M28wOWxIVzJEYUl5UVRMeStSWm54U0ZVNFdDRjR0WFZQQWFYTXlSZmtkODdDam9NNHIxc3gyZ1JtTkhPMFZGQ3ZsdTR4NjU5R2l4NzZXRDUvTXJWOVlTVjVTZE5YckgxazJaZVNmeTBCYVVVV0ZsNmtIZ05kTUtyNlA3N04xenRrcTFHVzlFa3h3eU9maXhXR2lSd0RjRy9KVENwMjRmT3hpckEwWEdEcTVJUlY1SUJ1Qzh0MUM2Nzd5bmVsZWdxOC9XejdNZmFMdmU3VGh2T25ITWFhR2RidmU4OVhieTJtdHBLQ3pLSnFhQmlDWjEwcnNiTGxNOEFmY0pVYTBKUFV4UG9NRmo5RjlJeHpSVFNCaFAxRDE5cEhXYjQyYjFzUk9XYkhIc0pYRzk1Qk1XZkN6Q2dzcGw4K3hRcCtBN0NocnkrN3ZqaTlUczdvalIzMTZPakY2a2hxQkcwbTB5MTRuRE5tTS91bVhYK2F0OTNUdG1JT01od0JUVnJKTm1tbktuaVVJWFdYaWQzRCt4M0NBcEEvTDZVb2FudGZEME1oM3lIR1cwY1V3Nnprd0pjUlE5anBQYlJjalMxbFREeXpFN3VKTDd1V3ZJNXhMcVdROWN5b21ublBCTG1WeTZLTG1SWTZQazk1V3BucnFvdzFkSEdrK3c2WE1VbVk1WFR5Q2tHQnlTOFUrOXRybktFSStoK1JLc0VCN2J2a0d3UEZJUEpxWFlUU2FST1NlVUNuekpjWFdicEtVMzhHdXRncmIwNCtnNHV3UFFaK0tMTE84NkNMZUlXeDFsaGxNMURIWFJmYnl0bnJIQUVSWnptdXVnQVZVSWxPTGpXTm5MYVhFM25aa1l6TllrYnZCYzd4N2VGdWdtNnhzbFBOOGVCRW15RGR2UFhXM2Q0Y00wZlI0ajJMWFJ3TGFNNVVNais2NXA5R1o5S2Z0SmFPWllUZWUxVzZwcitua2FLRXI0ZllEZ3Iyc21keUdRc2dOV05JNmZtM21tUHhKUHJ0VjQxNnA0VFhWWEhZeFgyVXFZSXg3NGpVd2dTNXdGeks1N05aeXMwUlpCeHNraWF6aHMrTndCbGcvK085L1hiVlNhTnFKNzVhNllHRngyY0dHWHFTZXYrMGFOWm1tTTJWOFJKbVhlamQ2NUpGYnJNL3Q2MWpKU2lTU0xxV25XOCtaMmRFVGxMaVRLUjdPdWsrM3o3dmRFaHI0aDBjNzZQS0FQcjRNUS92dmYwVUFxNmF2cTIrSEYwbEVnYXhMc25Qd0VYanFXbnlQc0FuL0hkMWRFbVN0MWJlNDNBSVdDZ0dGRVFvOTJnTWRvNmlVeTdsMFprTnd6WmoyZEgyMUszQXhQUE53Y3FnUGdzR3NUeXF0ZkFleXRLQnlZK0wyOUZjc1daaHhDNWZhOFY0VUswcmtiMmpXN0IvVDB5bWhJbjNJeXQ1bGdqUVAva0ZEcjF6dHpBY1lJVmhMZVFIZVVNTlRXMGxWSGtkNDBPWnhTbWxUT2RBc1UrVmIyNmJnSVJNbGs3dDVpQkUrTHE2VFdRSkxMYU1sVkxQRmVGampwRHBrSG1lVDdpQ0IvVVQyUFVjS3dlUTFsd1pVNnFoUEZhV0xYSTlrN0Njc1FaVmxmZEVjV1Uxc0hycnBqelhVZzZKS083VldIUDFKNEV4YTFrTkIxK0FubERuTm53dU0rb3kya0JDaU8yTGJRTFhqWnpRMGQ0ektOSE9MM1RhK0gxTlBhVTg5WnVyT1kyZFgvUFVPRjV4MUt5VjNKWE9mSjh6R2p0eHhxdE5JbHFxWG1XZWs4am1kVXNCblhidzZDdGZyZE5mT2FoTUdBb3ozRzVXelZSL2xCM3RzbWROM0JtZFBLNXN4N2JxOUgrTG9xbTBMMWJLaG5uNTMxUDZ4TkYwUG5tdzEwVVJ4aC9QMjdCV1ZrTEFkVVI1bEMzZnd4MDdzcERFQXVKR25ycmxmQTlUN25uSmFDYzdxOGhoYWpZMG10RVhHV29DMmZpcnFkVFJ4UGljSWZqbUpnb3JwVWdkUFQrMFFPbi82ZmI4UXhsajlaQTBMR3VPbEhIaktNMWpqdDROKzNLNFJEWURneDVrL0pxNVgzMHlkWlJta2ZZcjBIdGpDZ2YwUGtuT3BDQ0svMW5HY2FaMGlhcTYrVGNKNDRCVGFoRVpZaTNwdXlaZmJ3bWNaeUw5MXE4NTRSKzhrUlVFWFVqY21KTjlycmpNalJFMm52cDdLRGkrOUlqWFZhdEh6a3NidGJQVkRXM2RhaWpzRFJNQzZ2N2U5c0ttVHBvODIxY3FNUy85ZUpvSDVqUzk5NUw1MEdxVGJRN1d4TjFWTFQza2hpcnBPdXJkK0RzSzBBb2ZZZjM0RG5ZUUlBMENYUnREV083VVB0amViYnJkVWV5cmN4QlRjTFJaM3VqTXlQUERqNlg3ekJ6cGFpeXlyQnd6VEdwVHE0YzFPb1lreVpDSFh2LzFyNmFVMFJkS0dGL1B6SDFpMUJVTXhkK0Yvc2JxT2w2RFhWYjVtSjNjVFlyaGVxWlhhSWk1Y2RQMzN0YUV4VC94aFBadGRCdWJ5WE5aL2IvUk1WdnMzb01lNmJjVmVWNlQ0UFBnQkt5cDJ0TGpyVE1YTFRXZnNJZDE2N1ZzQ3AxZFdoODJ4M2llSDlqbTgwMVVieU9KTHFlUTNBbHVsWWxxUE04cEdITjUxR3M0RGgrakxLWGdMNTZ2RnUrZ095Q21FbU9mRkIyaC8yR3FTYWxKQ2ZnNncvbmtZblRsaysyMVpmZUoxQ1RTV3pMT1BxZy9rdHJweE14OXp3eGw0MU13Um5VS2NaNGJ2Qzh2OWVKU2hXWUJhUVFWek1tYnNZRWVZSFA5VXFkbmlxb29PdE9BRkg3dHZxS001RmxMNlpLOTZhemRjenp5azgzODZEYmw0c2NCWGwxdktaeUZ2dWN5RWJnN0EvQ0Vqa0I2bHRRdjZhNXlNb3huVEF3ejJWanUvV1Q1N09ock9xc21XTDEwMXBNazFwZGx4dGRONkVMaysrOEFCdEhQQTlHMCtmVDFGekJuQnhPMWE1YnBqcTRSanZZUHhXMGN4WVhuWk8wczM5RHNrZjM0WTJaTkFNemhUM2cxK3UwNVUxbndjd3lWNy8xMi82Mm5JbUdYc29aV2plUTM2eXpPaHZ0Ykd1VVptZGFUdjJNTzdYMUc4TXNYMk9zc0dJbHdndlYyNTQ4UE5YYks3bmk3YVNacWRxS0NyY2w2czNWV1gzVm5LZXVVVjdGTG44WnFraGsrd2dveFJLMHdDaDVTZ2JMemhuSDhCeGhrS2dIRDF5Y0Njc1J1blp4RXhRTGMwcHcrajV5d0lrYlZHSTRDMmxReDBHME9IYXRneUI3R3BqUXcwcThHRW1PTmR3SHNiWnpUZXB1dXk1R09RMG1Bdk5vd2Zaei9CczdXYzE3QVc3Q0c2aXh2SFFhZ3lWQlV2SXhiQXMxbTBLM1NaN1BSRTRjUFpVcHRBWG1HY2JBTWMveEFNZjkrbWpqV01OTlgyN1M5YjNMcjI5cmR4cThqRnIzMTNZbEp0Ym5HRVozV0VSWDhaak9uU2p3K1o1OVoxc0ZGRnVCUXhGMXJDSHhzV3MybDhTdDRMNEtiMVgyajJkR0I5ZVVaVys2bVE4L3h4Qml1VWM2SzJBOTN4aTczT2Z1dThCbnlyWTA1aWZyM3lwQndXZjlKUnpua0w3WkozUHVjdFQ3LzVXOXVnb2Fqam9XampjZlE1WVdzMWYzbC9PbWJuMzlZM3VoSktyMVpveHc2TjBLTVI2SmNkUEFVazllQTFTamM4NFZyaElkYnJMSUdmS2o3WWV1cnFXdkhBSEN2bWMxLzlrOXpYdG1HUHBKeVBjNnh2YmdLTFRKYXYyUmV4OFRWbmJtQnRVZHlYNFhhdWJnWGtWemFuejIzWFcyWlBGV1A5RTJ0alhjOExpTDF0dGVKK3FQbiszbk83L3Y2bDYyL2RPbUxGN2t2MTg0ZzdMenVZRk92dDVLQ0F2U29Xb0YrQmtCQnVMMS9sbnl2TDR6enR0ZTkveWoxNzc5K3dackhuZGMzVHR6bDZqU1Q1eXhma2ZHQ053S3RVYVN4NWdFWlJUb3MyczI1UFYzbExQN2RPM2s2K2Z0ZllSY3ZSclVtTmI2aVhOMWpzMTRWMG54anZ2N25QUW5hZStSOUtubmpvWEhPc0xQazliak5TbVhQMEQ5RjV6WFpMLzlOSit5R3UycGlOazRvd3lZL2dwcXZUR0tHZXZTc1ZiTUxRYndFNDQ1M3ZXNm95T2d0QnY5ME1jNWlxSWRpSk1hL3U3ZDNEYWJ6YytyUWVhZDBPdXFRVjQ0c09mWVFEei9YdytGNTBEcTdiUUdWRkt2QldaeERnMXNRODhiOXNDbVF4aEZSQzJrcE1aVzZuQllQOTZ0NU9UUW96WDFtdVA2TUFYbDRsNFIzL1BZL3ZQNldjWGt3VVRvSnp3L2hEbkxlMmMxeC9EM3JPY211UHRmOVZMRVdsWXpja3dqSGJUVnJiZGcvWlhvV0tiWVVPenVYMnYrWFN2eDAvdkZjWWhqOVNPcUJKOXpGd0NuZnZvK29aYks5K3QrRlZkaUFUczNXS2pxRFRVZWNOb2dPUU9jYi9PSmpuWWVxcWJvV3N1TnN4QWY4M2xHU1ZWMzRnOWVXeTV6alBpd1VuZzFsZ2pCLzkyTEEyczUydFoyL0s2Nkp4Nzl0YnF4emVhZlVMdnVuMXhkQTJRN1BtK0Y5WDUwRm1yb0xkVEl0dm83Y0xJajZ0THNiTnJZbGhQMXVoSHJCUzlJamZRY2tmaXVsYkQ2QWwxZkU4Y3lRdGQ4d3ZFRFlDQUdiZmhOSzRJdGNDSWNEOUs2ZGtsUENxVmYrOGZYL3ZHMWYxVGVQMHBkRTY1ck92M0lFVnhGSU5lTXgzdGYxNUtndTVvREd6UFdKSzhCek4xbFlJMGtUNEg1bXhKM2t0bXU3SGZpNjhLY0JvYlJPZUlPYzB3QkxzTlpzTnhqQjdYTXpyNC9YWTJQMDVVMkttWTUxMVA1WSt1OXBHL3djVVdCV3M2OHQ1aC9UdVRIQ0hBaTREeldIYzZCRFFqUGwvOXRKZVFMRE84RytGWldFeTFUYm1ET1NoZjVIODNwSW9ySlFxbFRiZXhMNTNHZ2E3OGNzL2w3RUtQazBlY2JFcTVOT1JVMzhsNlUzbEJIM0RIczRudXNpWGtteWFuSU5XUmZ3ZGR0SGdPT1I0TnJRWDNHc2NMUXM5U2RNNkVPYlF2bXJpQ1ZuVzhucDlFUEhaMzJIbm11MjR6STcrQ1lQS1phYzNETWlEaXFsc1h1MW1ydXhhak1vV2tiNkdqLzBQbGN4aktyNFZUeVFQVzJFcWI0RGVjNnluZ1ZjSEFOVjQ5MkdTdGNaZmxUNU1YYUFsejJGdXJzMHNuNTd1L3JBR001Y2pSMElwaU1WZ0pyMFd3MmV6cTRhOG4zYzlnSHEwWmRyemVWZmU1K2paK3pOaC9sV0NFN00wMnE2MVlSbUVqTk9VTEZVUUtNWnVCaEdMSUhDbHlrSjBQajJZT1hRTDlzNlZpajFGbWpYVVdWQWFvUTV4eEJIYk9nbi9QbnF4NFQ5YlFaVTQwaDgwK3Q2ODVvd0ZnWkU2Wm1CV3FpTTdyMzA3T1o1Z1JwMEZaUG5oSWRBbElES1AwdFBlNHFOc0s1eFVKVVV5dlprLzVNdGJHZGJZMmtXUU10OGRucUs0N3NkV3JQdWVHdGExeTUwSWtxR01KY3E2WlU4SXpuOFlHcWN4ZlhzYkxlSVhERUJoYk05ZGZIT2RTaXRPNjhtckhQdFVVTXBBWUtySUJkRXR6bmJiTjVJSXFKRUh2aytaWkppNjI5UGIrWDBuSERjV1dtWHNLVUMwQ3RMd0dlUVJMb0pXdjM3OFp1MS9GekFsZjVHdWNYdU5FZm5JUmpCNHRxL1F6N3hIQ0haYmo5bE9NVGRhUTRWcjlKbGRnL2UxNlY1NCtYT0kzbExDMTA5aFBkcEM4Y29nZnhuNGhGcktBRVhKd25Wb3BybGhkOWhocE94UG4rUmk2ZTVEbGZ4cXkvd0tpUzJMSTd2SDkyd3R5SURuN0RDRDM5VkZJTExvOURheW5GdHA5enYrOGRNUzRXUDlmd2ZGUWNzeG1TdWcvRTFqanVYd0dudEVHVlRzMG5NZjhGdkNYTGk5aStpODhFMnp4OUY1enJKVDl1N1R5STBWa2Mzdzk5eU9VNnhmdW9PV0l1bjlCUERRck95ZXFPbGVvaU1Kc3JIQWVONnppYzNjUXU5Mldpam12Y2REdTd4SURsZTR5YVpKdm5ZNFU2ejhrMW02VXFYblZxUEhqUDh4dG9YMFZKOElaTDg5RmJqMlRQUkVtdUg3eEdleHVlTGJqeDBYV0JVcUZPeVBHREZWU1JZSTJSZk8xeURmWjJQZDNBKzhneTBNOU5ndlBYQ0Q4UDd6SGtERXBkeTRqS3h1d0NaNVFPSzQ1eElaWkljRUlYdEJ0cTEyUEhoRCtLWTJ1bUNFanFVVW9yY1pYejBRWWVHc3luSkRDYktlVnRjNGVGc3QvdTExU0VwQ3FjZjBLOU1kT0MrSE91WGM1SitOeTFVZXJyMnJLS2ttaDk5YkdxNnZsd2R0N0Z3OVJVNWN0d1U3Uk8vOEM2N1pid3RzNjM5c3hIOXR3aHIwSGRmdWl0UjZSbUdVRWVVTDh2Z3VOMHpVaHNzNWxTUFpDWnkyTkNrdC80ZVplV283L0luWjNsUFJHU0N5eGRmTzZXNWRFZnluSHExbUF6Yk5NRG4wbWxYa2lkTlZqZFdlZStNbWtXODRDMlFjT0wwV29BdGU3V0NmS2l0aHJhNjFIa3JjZU1nN0lDZmtFc2I3MVlrNXd5dGRHYWJobTJhVFNyanBFZHQ0NmVqc0pDM0FHK3BqVXFVVjZyZjUra0Y0ZmVIdjVNV1I5d1ZtTnZyVjd2cU5UYkdwQzROUVdubC9YdzllTjlMU2svUisvWGJQYnMyWmZWaDh0NFIzeHVXUDJFYXlwZHFhb3pCNGY3ZmZYU1B2SU5qSmZnREFFeEpuREgxOEFWa1d3ejJ2a0o2UTk0U2hQbkdJQ2xFYm1SZGdNbGZvd094WndxUVVlQ1lsbkhTTzMzTk1GRjZuNCtYYjAzREVxUXhzeVB0WU92UkpsT1VmMTlwclJYVTNCZVhibDVVRFZMNmJLdTN1dm16aWpBeXZweGE5L1RXd2RSVHlLdlhWQ3VsSXdJMWpaMWRjS1JCNFZGSll3OCtzd0MyQS83dTNjVGFpdkwvQndJUXcvNGdFL3pYaWVLTTAwTWl1M1ZLZjhOWW53RXZUV2lUVU41Z3ZpY0ZXdUlIVzA4bWFpeGF4TE5JWFpla3IxYlc5b0tPZ1hFT2FhczExZS9wbHB6SHhOd3puL0dmT0VjR0ticlE5MXo1cUo3RHI4SDBEMHlLR2U5dWNiZkNXc1QraXY5WThEckdlSWNlaXBYNk5YSStpUGFQdjJJNUNCbzczZU5KdCtMazVJNWRzMHphb3lXOHdmR01qWGRmejczWEk0NFZ2RFhUdVIwT0YrRzgybUErMmsySlpiTDVmWFE4dSsveENObjY1elViUjFyVEZTWmNSNW9xVWV2d2xvMlFDMmUxcUR3UHRsV3Q4N2lPYWZ1NkloalJQTE9aV0QxRTN6ZlhuYzFIMDV4L3QyWDJiMEpXblM1YzhWc2hNRWd2alAyY04zbjV1RFc3eU54bUV6UEJVSG5yZEJGSFRSWDhQalNNeVhqQ2JNekpWUGY1dWVOeUhXdHZsOVVVWFpXOTY3WlpGb09wNG94ZExsR0E0bVBRbC81UUsycXBENllpeFVYR1RjYTNHTzZhdUlwUVdLYjhoN1BUenRSdDQ0TzJpZ3g0T04wcUswdlllN0dQc2RkMEdzeHprYmVQUW00M3ZSTUU4KzlDdk40MXUwZm5TNWFnZ1lkcVRlZEhITzBkZUpvbWY4T01yYkVBV0xGTmZKNk9ucUNlUUs5VUtLZHhCUnVQUk9GSHQ1VEdzTWNYOGFKbzhqVHgrV09CS1IyMm5CMVJIQUpsR3ROT2VvTXUzL0V2OWZSRVZHWW5xanJ3TlR3M2lzNUpscVJjNjdTMlJ4bE9tNWNpMi9oVE5Rd3Iydkc4N1BLZXpyOXZYUnY1M3BxVk9XNjVwNCtmVTVHSlgwcXo0d09JaSs4M0EzRkFLZlB0NFg2YmtxZHZSbFRCVnIyYitoZC9OaTlSZElmK2RkYXBmeXptbmt0aTYxcTF4WVlGMGZRUmhEanB4Mk4zZkIrTmZQWG9PK2xFOTJoMHh4VlVnOG5yZ2lCS1gwdnJRdTErL0FkdmRJNjAvUENpTFdkcjh3V3BkZlUwTUZWbXNkQWVYbzRucWJ1V0VQc1JzWXlGNk82NXROOHJHaDd4enkvY0J3ZTlHcWNvNWMwbzNkZDIvdjZPUnJFbzZNM2FiM2dmTS9yaktyZ1VDOTRsTU5pcllQTDN0d2l6SE1wNytxRWhQN2dvbytYZlc0clhHUDEyK3RrYzN5ZC90aThhbnQxZ0xiOE0yWWlpLy8vY3hCSmY3eE9XOTU0SXJ2QzV4KzJaaXIwaVVrTjhrN3RyZkF6VjdxMWQzSnRmRGJOaTk1RDQ1cFQwWHRnTHI1K3pybWtHcGIxdlMzL0NzeCs1TWZOQ0xTOHpQUFdiNHozbnFtZEJ1WStlcisvL3hUZjU3VnV4czYxUnRMQVl2VUdPYnlKemRCSFI3KzdxdEZmYlozZWlRWVV4SzZCRW01eGptSlBjS3dVOExqWFZsb24wbitsR216a1BDVTR3Z0xGZHhwSDR1OEEvTGdUYTF1dkFOZFFtZmVHenhsVFB0WEZmSXpaNXdUTVJ4QnJ1OEFrUEVucXlybjBHbXBUZUMvRksrSzVCNXpkMXdxT0tuQ05PanBrZHgxTmEydUdjVjU3VGMybmpBOVA5UzFwZmovYWVRMjBtc2FhNUZwT05PdjQ4N0Z5bHYwR1lFZ2JydDVLdVg3WHVLcDcxWER1NjhGUHA0djIvb09jMGN0dzk5ZS9GNXlmY2x3S3ltRUc3anlPcVc1cVcxRTg4Z1RuVWNsajdyMWFYZUpHSDBTb0pXVFlHVTMyRmM3N2pXMHoyb0VPOG1NY09ZbTJlVjNIZkQwa0RwaldjRDVXd3NoVzluZzhkc1IxSFhycDYwRmJmY0ZyaHY1N0dpaVJaT1A5S1BiblhxTlhvbWNIV05ReXpGNzFzMUNKY1A1WjEwRit5M3NXWW4yTU90MzI5SDdrS05yaDM0YkhaTzRycUZ5UDVKNWVGZUZTb0lsak9WdUJUOC9jZzdsT1NhYXJnL08rWm1RM2lwMkptUzYxM2VoSGZMOEZublJPNitoSTlFQ3J1dWhYbnRONFgxODdWczM5UXpOQ1B3NmlISzVYMVBjUlhCTWRNMUl5elJaUzB5bnJvVlhHQVJCTTIwZmN4UjdHVTY2UjA5QjRrT282UEpkeXNDcnhsdGwxSFN1RS9OTTJUNjhQNTErVmNKYnU4MlJzQVhlRTgvaithbURodU5Kb2l0aVFmbU00dHh2Z2NBV3hNTytiUEZkMmNlczU1bm1mOVFGbjg2ekdBLzRvUk5PZnI3TVQ2S1pOcE9qTmFMZmV4ak5aR3p6ZXFhMUNYdmhSN2taeHo2MGE3cFhIUEhlMWF0eTc4WjQwOThtNWR2L3Y1QndwK0R0NXhvTEcwOTMzQnJxV09BcVNQb0hEWEhIOWRDbnExTkI2RGdOZEczcU5VVHFaalVVTUhhbHg4VnJmOEdBRGhseVZ3QVZzZGo3NkRieW5SSkxMTk5Edk85QlJMdEw0dHA2N2RjOUp0Y3A4ek8xamxYTWpJNmZWRnBYcWs1RGNBWFRHUUxmZzg5b2VOWENRTi9xK3Q3Q1AzQW42eG0raFBpcVhlOGlqZURONERpMktIUC92Y1dlNDgvcUVQNk9GUSs2VmErc1U2QlNYN0U4a1RuTWg5OVZTd1drd2RMb3JsdWRtOTRCUTN4RE9lelJqYnB5ZzRmZkNzSlJmYnV0ZmJ1dGZidXRmYnV0ZmJ1dGZidXRmYnV0ZmJ1dC9uZHQ2Rm1maDJPVHRNZldSbmRjWVNlTzY5WkVPanY4TnhudW1uajdnZlJKN0RYUncyamtOcjFOZzluZVVTNXFybzVUTXk0T1hxRHRQYWE0ZEN6UU9RRlBoMzhkNUxxL0YzUENQd1o4aE91UkVINkhoNmovbVhpTWdPSStjTm5WaGZUUHkxbWhmZkM1V3JiMkExK2JSNzVacHltVjFoY2VNSHoxbk5GU3l6OVNvNVZiR285K29XK2M1QkhnZVEyemp0RTkwZkVELzlPZ3ZSSDJZeDJuQTFIZGovM05yVGFRZmRLVU5SYlZUWjJMOWJUNVQwTktQaVFiNmhaYko0VUgxYktxdlg3dE96ejRuT0pSejdZam9YWTlTNnJsSXZSZ29Ga1R2Vks1YlZxOVIxOHdGUzMwRVBuUzJSKzlkTmZSaW5PT2VQNVQvR0ZaNHNzM21DclFaSm9LZkhzNnZMV05ETmJZajRabk5iYUxqVytsY0J5Mkx4bkFleEsxZFFIbmlYcUt1L2JqVnFIRzJMenlsaGVkc0dVWUV2Q1UrTWc0ejR0bVI5VVRJLytlMEtqMVQyM2xFY3lIeittQzZBZDBIeDdDVnVXb1N1ZGZ4SXp4VzFQSzZRdlhZUS9sZy9Zdlh6VVJ2RmY2YXlCZlBuYTlxWXB0UEJFdGY4dnp2MUl3T2Y1RldVT2EzVU4ybmp2SEhXSzN2Nk1XenZZZjN1c21KWWRYM0lsYmRiNkM5WjJySmU1bW5YcUhmWkUyc2QxVmNCSitQNEZlOHZsM0QvNlFQUXhFKzk0NUh3eVUzaEdKS2J0NUhmaDdtdU1sVXh5Y01DWmVkYTErSU9MbTdlK2NNbnhPTjRPakh4b1RvbHFBVjFXTm12ZG8wTU0vU1o3MGVLdm80YklycXZqZHFKcVJmM2gzSm5pbUhmaHg5ejNxbkFvNTRQYnpXTm1kZWlnbkZ4TjdYQmxrNHBzTnErQkhUS3FJKzJRZGJpWGJPWitaOGxvZFc3amZNWWtUMklDVDQwdWExMGJrMkVaczM0bThIRHNMOWZaVDVUYTRvTHYrdjBleXF2czh2UFVVK0VSMDVvMHdqNnMvVVhscnhXbi9OWE1FUVBBUnpOUXljdzkzdlQ3QWVBL0ZOTGFsSEJRcnhKZ3phcW1TYmV4WUhKVXdicTZkSDBsZnY0YXYzOE5WNytPbzlmUFVldm5vUFg3MkhyOTdEWDlkN1FBZW5yclluK01Ga09wN0E5ZVBZVWE1SnVCTzFFbjBXSjArcStnd0xHcGVFYTByMks5QjJHRzBlR0MrVjZQY1dydE0yMTIvbHVIdUdMZW5NS2Y2RmE3eFMzTkdKWUV1TnlEOVZ4Z2pTbkdMOCtQTzhPenE4UFI0L3VQVk10SFBOWnBYWXFDWWZ1R29ONFNOcnI0cCtxZ1JqVnVMSEE3MHBxTkU4cGphWGdFYTdYbElQdk5sYklKOFQxbXZPMjRsb1lCQlBhQWY0a0V5ckg3UXhLcTlWV2tzamE5d2N6MjJsdGZmTVNDSWNRSkpmTWIzVXEzeC9vbTY1RDJ0WkxsV0pxMW1qWDhNODlxYVA2VnNGcGJvbU5hN0YvTytXOWZabnhIM3pUcGtmOFlSd3NzVjhOK3VqekZpZG4zbUVsK1E5b0ZVZCtndVYxNlpzcTc5MDlVako5aW9qTGM5ci8yWmF1RjJVT3FiUmZyLzMvSzdYRi9JVnRCcXZWM05QajFLV24vVjBiZVhvclFQandYTnNyTVY5YnhZNGhuTVQ1blVEeitxMVFxeUc4NU9qdDJnZHZJWUJ2Q1ovb2E1eHJoOG9Xbk9nbkhmZXZUaE9qM0FzVmxRYnFxZzlXNkxCWHpUT2Qvc2FFcW0zaXMrLzhEcTEvTW56L3BKZFVZczQ1MDNlbVViRHVhZHJDOGM4a1JxbE5aNTdaaXNOMnMvU2tHamtKTFk1Z2x5U3g5ME5JL1RYeHJWT01OWFJzQ2ZxemdGKy9jVVp4YnhCdVdkbXBoc0NPZmJrd3R0Y29aejhST1pjNC9mMGVUZE13OWFGdnZENmxaNDVySDcvdGxBbGY0MW8zVUR3dmI5ODNld25qa1gzQURGdVl2emRkRE4vYjBpdjMvNzNILy96YmUzRzc5Lys5YzMvRmV4KzI3My9PaTc4OSt3Zi8wemQ5L1grMXlIKzUyTHozL0g3SWxyczN0MWZmcmhZNy9idUdyOGhjZVBvMnorK0JlN2UvZmF2YjRPSnRHL0gyc2xGbVlKaFQ5ZE9yZ2xJaFFQc1p1dmh3VTNEZEJCSHgwSERQcmRqb25UWjY0eGt2SXQ3S091SUcwU2RnbVR5OHkzT3BrT28zc0hLeHF1eWVRd3VaMHUra3I5M0ZIUVl4T0FvdXdqTWFPZm9LQ0hmTGR4ajF6NE5scjEwc0h4KzVhcDhDM1h2bU5IT3RVWVIzUlc1U295Zk5IbmwxMCthZVVYeTB4WVVWMkJsNkVIaU5kQUpITER2dm4vRFZUUFphcklWVFhMTTRPakhZc1ZDQXZjUi9Oc0NrN3FHNkd6czVNZzF6MXRmUVZBWm5tUXFMdlI5NEhZeUFGZW5oVHJLL2E1TzlydW1lUGVqSzlUWHo3SWZhN3ZDY1RodE9HUFBhYUNkYmZXKzQxVXEzb3VidXhjMXRaVVdaRFJUUVUwVE92cGNGWmdwc0FFS2hxbm5oSjZtSnREcHNQb3ZwSE9iS2JVTkp1b2Z2dEk2elBCY2VObUlDanc1RnBWbnRsWlpKTWVmTXpDeHNsVnkrelFyK0E3Q3lyeSs3dmppOVRzN3N6UjMxNk9qRjZraHFDS0EyeTZvWnh5dW1mdlpQYk1PWk8zN3ppa3NFU2NicnVSbWpTVGJsRE4xSHFvVTIrdms3b0g5RGtHSmlOK1hNalMxbmErSDRaRHZYcU9OWThwaGRsS0F1K2xoak5RK1dvNm10aEpHbnRuSlJRUzN1cWQzNWpmcnB1Ym5kSnRYR0hJUmZpSDdROC92VzFjblFWWDFxNDQybm1UWDRRbzdHZU9kUm5VeHVEUGhrMkZ2Y3dVbUhOMzNJMXJCT0xDOWpXU2lvR1pNVHRHYktDZDFTbjR6UHRXNDhzM1NVNXI0TmRaZFczdHg5QjBjaXVsem9WME01c0FnT1JaeHN1T01OY28wb3U2K3I3ZFZQVlk0dWlNdWVGMTBnQXFtRWh4Y2F4czViYTcwY3pQYm1wcFFUZGg2c1hOOFc2aWJvR3VjL0hSekhDakJObWczZjcxMWh3ZlgvSEdFVE1SQ0I5Y3ltZ09GN1BHdTJaZnhLZWduclpWak9aSFhicVd1NmUvcFBpWGgrd0gydGFLZDNJbE14Z0lZNXppcWErNmQ5a2c4S1YvclZjcnV1ZVJWZFdOV1lUOW1hblhzT3pMMUluRWVNQ2ZsMlh5MlFsTUUyVENMOHBsek5wc2JnQURDZjhkbnhlMEttRVlVMmZ3MVU2cUxEazZNTW1XbmRmL28wUXpTTVpzcjR2TE1PK1U3MTZUcVlXWi83MXBHU2lQQ2lEcHFIVzkrWjJkRXptdWltaVQ3T3VtTTMzNXZkTWlyTmQyYzd5UEtEanM0OFkvdlBUMlVncTZhdmkxK0hCMGxrZ2J4N3NsUHdDRms2U255UHNCeFJIZDF0SW1LK05aZUkzQXZHQ2hHRk1Sb04yaU10azRpMDg2cUVka05RL2JqMmRHMjFPM0F4UFBOZ2Vva1BwOEdzYnpxTmZCK2k5S0JpYy9nVzVGamNWWWtSSXJmNjdya1E1UjlvNU9COXhyYlFydmdoVVI0RmRtRnJQTU5qcDRaZ2dMdmQ1Q3RYYnFaRnpPVEsxVHRiakFWSCtOc2ZvTUI2ZWxJSW9wdG1UTUZVV0tORG9FNUl3eEpvcTZYc2NnbjNPRk9vbzR3b0JUcXgramtOZnB3UFQ4aHlHeFNHV2xHZ1lJUzV1NlZxVmlSdUs1QXdUWlRRcHZ3aXZmY3BnN3RPRFAwNG5PVHNmQWhrOUZiNlYzbGk4ck9KNVdZbTBUeCthVnlGbDJnQnFtcWNLMTIzbW1HSXNaQlplSVdJbFpRQVJQbjNCb3ladWFRdnNEWjg0bDBneTdpQkthbUtINFB1RXdXdW1NUzk4a0JPQTJCaTRrQ3FpeG1hOFdVU2x4ci9PVmk4OWU2Mk5SMjV5dmNKN2h6SHpvQWFoYTY5NEliSEtzZ0U3ZTlGYzBwdDk0YUhmRStnQ1J0bUZXcVFOR1ZkeWRkTXpnUUJ6TndRUXZwdkljS2tvalFobHhrOGpTZktzMWRBVkpLY05QTEZJTDhCam94TjhBSHpFVThkcEpyTml1b3dONUMzaUJBYkRPMUtrQkNwTVB2ZzZUVlJyUFJ3RUJFSmY3aXRlT3NvODBtN2FlNVlXb0Z6SFNtT01Xcmtsdkt5cUJ1SjYza2ZRTGp2QTNhcDdtdi9NaFY2V3hGTytCWW1DaE1sbFF4TDliYmFOcEpIb0tVdjZWVVpqbWhwMGNydTBSeC9FckJiYnFaZXhaMDAwRFIwbHVvNlRCUjBXeDFZa3ovc0tmM1pWdlpSMnpPVVljaTVrSUUrMFRaZVB0cnRJUGZwcUNkczhoWHNPaHpCQlc5OFVSMlFRa1A3ZmFEcUJVT3JLMDZRSFRmV2N5UFppSWRyRlRPdjU2cy9oaWtQMWI5NUQ2NlFZZzVhN0o1ME1IcHFrZlhiSW9PaFRBK3ZMT3BEVk1hQzBUKzRva29odXBHNU1TYTdIWEhaVWlodE5mUjlyYTFCV2UwWWJFQzFZWGE0ZXc4ZkFoYXIzYmw5RWFWWGFpa2l0VlQ4Mm51ZGczSko2d2Frb3VKODR2RVNVdTgxNU04U3R2QldWd0JrZFByYXJKajladGxTaStCZVlZenh6SFA4U0NXdzBBZmJSeHJ1T25MVFpvYi9vRDVaNjJlZitzbFArYldaTGNaeVB2MzhjdVBaVStUL25pZEZzOHRQMFlTeXdITHVuQjBUbnp2dlF4UGhheVRXeDA3eTZENUF0a1RYYjNWb04wV09NdkV1SVoybUpkNC9QRnpFRHB3WmM2amVPOWIyVmFVOXRyaDZoVmlTQlM1amVIOHRldHZTV3dxNDdOcjR5ZlBHMjlTakpEM1RPMUpVSnhWL3U3N1gwOXZ5aDYrN29JcFkwZnBvSzAySEJQOW9sMlZQYWlZZEllN1huY2trOWk2blBVeVROWFZvUDM4Rk1BMW5oVnYvUEg5MGt3Nyt6Y2tlMHg5MU9rR2UydVNWZmR2T2ljcVllUjA0Wm9sYm5CT0dKaG42VzN4Zk9xOURPZXZpK2MvZXUyYUxEc2U5L0JhMnRLUFd3ZFFoQVpVRFhWcUkrZExUQngvbmExam5sZCtjcHE3WnBteUdKcU5hKzJUbmVUdCtXKytUOVljSTk3NUswZUtWSHlPdHpwUG1vVG5qWi9NMTFhMDI3OHVmK3dHT05aZmRmWW1pZmQvdmJhZmY1bUo5TWZ2eWVtWU83OG51KzE3YXJUNmJYOWJ3UGdqeWxXZGN2ZXcra3JyekdYVWVDTWRQZW9vclhjNGsxRlFnMHpGOTRBYnprUnR1SmF4b1gvLzVWaHdUbHN6dWFXT3BaRTJrMGMvSnhKeUxDbnFVTVMzaXVUUno1bUVYbVlyTkxNazdXVXNvZWxNYmcwTVJKVm55dFM1ZVV4MTNyMVA2UFZXcUR1WnRkNEcyZlduTXluNmZScTFabE5wcjAwWE5DWlRPZ2U3MFplS2Nrd1NxekMxc0RycnB5Y1BDOWNFVWRqMDQ2ZnZQYTJaVjFTZU5MTzhVY3doUzlUQkt6S3JLaUI0SkpnN1FqNVJvTjVGNWdYMGtjYWJENlBuUUNGM0JybnozdStPNjZuM1pwK0R1TUpuakFPZEtXSVNKZHFlamtKODlsQTB6cGFpWnJZZTZiK2s5eDJjcTZLcXFyZ3JWRk94SmVOeHB5NVpPQmJ3R1J4RC9HSUtVWmNxeHUrVGZJMk45eDFpMUtqS3RJZDhlZktwdkxnU0k5WFIwYzRoOGNuWVU4NWJ1MUdnN016UFliVkRrQ0N6UjlUTU9oeFZFcWxIVDQrVzd4TTE5THNxdUszblZVNnoyaWJVNzhtOU0zWThldzdnSE9vQm1xVkZuQmp5WXo1SDVQekNzV3ZvbWs4N3FoaUJ4NGdyYUphcUIrQ3hONS9tdm40T29kWnFObGVFZWF5bWpCbkJIWTFNNmQ0ektsUlRHRXhLeHJrdHpXY3hPR3g5U3JsT0dQL0VheGhNU2JXR2lsMDJoL3k0QmYwbzBzOExqNTV1Z0VQcCswUkVEK1dlVitaNmN4OVIyS0I5UG5vTnRyWk84d0J5bkJNd1pUazdwV3NjOGQ3a2RlODdnbFZ5MGhPVUo2b3pZQVVWVExZT2NPeCtwYkxCR050OUdaelN6SFBxV01IR0tWQlJycXJxbHpzejZxcFJpSi9ORktsRFFUbDN5eHpBZkVWNFQwT0ZkVkQ4SENuYlI5ZlNMSVpaelFPcnYvMktFZjY4czU4clNsVHZjWXk0NmlHd1laMnQwMEJKeHBETjlrQ0tFSVJuaDUrUERma0hyeE1YS0tuWHFoKy9mZ281TDJKNTBucnJJY05nZ0tNMW03ZUh3SlFYTUU4Vm0vVEx3QVZweUJqVS9Ld3NxMnY0eWZONUFPZlhjd0tzZEVCQkcxdGc1bHI0REJ5RjVlNUlsL0hUTUNtcmY3aW1MSHZUemZ4dHVucXQ2R1oxcmpMdnl4MnkxVjBWcHRFSGNpdkdZQkxaOFl5TmRIUVdVRWVKZ2lTTHFXYXlOc3lwaHNKN3pxRVhCekk0N0hXTjBLSE9sWlBaQ0EwQUN6RGFFRVN4RVExbWhrYWVIWHhPL0M3cU1nYXN4ckxhVm5iTnpwQWcyM1gwMCtqTURnZ1orbUE2djVwVHBENDdaSC9mUWYyTDlVMDVzeVg3WGFMN0luWFpXTlhxRVJTN1J1UWRtVmd1SHNuZUFQMDRqUFZjYnY1SC95RTFqeXA5eGFzOWplVGMzWDVFWWphVVkybTU1aWpxTjRhRU1Uckp6amptVXVFcGRoVkhEdHJiTTlJQlVjYzlPQXBnV3JZVXI3S3pBUnQ1cmVSZTYzbThQTmQ3SGhkSTNNZWZaeEFYSzQ3VlQ0QUZXSE9QTGVwaEVweU1jTzBFY3NxOVkvWFhqam1HL1libFYxUWRtYTgvY05xSXgzdGYxNUtndTVyRFdSRnJrdGNBUnQ0UzUxT2VBaXBUS1hFZG1PMllDMVNnLzJBNG9JMXQ5YVUrS0FOcHU4QkVLVEJDeXVvbXBINTc4QnJqekJGM2NkbFRxTVFLcWVLdS9qUXdBZnViZURHU0hHdTR6OWlCczMzR1FwR0pnMnAzK0wzWE5aS2dnTGxYa1dseUhUOW1EQTdCL1lZb0t2VzZvKzE3UEp2N09zcTdVVkk4Q2NmMWxNV1AxbkErbkFYYk9tdG1PTFZmSDhTT3ZCcHJQQzljd0RnQjd2dDdDZHNxVTlWWk1GWnpQd0pzSEZGeXlzNkRsOWxwMkpGSmYrT2xjektVMVdkcXBXZHcvRXJKUHZ5cTdRNFcyckZlNVcrbUpIZVJKdWNRK2JjZDd3Z2FmMHlVdFQ2b2lvWmVRR1VzeWM0MEVaOXBjK2VmSUJYNlUwek5xMDV2SnhsTmgvWDJTbkpPYmN4RU90eHpVM3ZRR2ZibnFFN2R4aEpWN3d1OStJZmg0dWs4bkR6Tko2RDBKN2cyZDBmRTBXR2lKb0haUEZCSFlUR24vZVdZNklUM2FNZ05PTE9yVHM0Mi9OdmpFVElNLzVQQWRubytqNUlubWF4Vk5vYTVmbkpZemhSVkU4ZDB0dS9QbituRDBSNUlibjFIL3pWc245S2ZCZjI0YW5sa2ErVVVzTTE0SHpsVEJubEVmWkE0eUFEMmwxOTMva3BxZGt4eDZKWnp3bmJBc0gzdDV3MmV4MHk1bGZWWXlMek8rQm12azB1VlRmSTVmNDBPd1A3RTh4L3ZwL2phOS9PYnk3aHY1VUh1Q0poZ1dpZW5EbmRkZFBCMGhQZEJlTjBnOVdMbWxQZlJtaUYzTENoZ0h4YTUzVlJRWEsxVVYveWNLdG9kNVRPU2EydkxyQmJCM2JNalIvek90Z3JNK3dKTUtuWFpaM2kyNXBJNExOL1BqYW9xbG5sbWRHRDU5ZkJUcW1iMUZiNktZdWxacG1vUXUrWjVseWxJTWpjVWZONVNsVEpoclRraUM1ZGc1a052a2FselVjNEVWWk5ySG5zNmloMkMwU2Z1alF0UzZ4d3MxTis5K053c1VMdGpDbGFwNFA2WEJwYks4TWpidS9XL3lyVWd6cnl0aWJuaW54UHFDOUFqdnFVbWdmT0xsV3YxY1M1NDlOZXJjdndBM2I5eUdNWEZmMEt0ODJIT0xIa0hORG9mY1o3bWQ5SEMwNlBVYldmNFZJLzB6dzZPaWZPdFVyd2JpNW40bk83cHh0SGhjUTl3aXZDZUF2aEwwdXN4b0MvRmN4YW9oZjRBVEh1OTJzcndJWG5KUlQrNTV0dzJJb0liMXpJbi91NFFPQ2JqQ0wxTUpEUWpOYWI4YXdOWlZWRm5mdWgxb085YnhzTFByUjk3Y3JVKzhGNk00OVJqMXVmRDUrWUk4Sit1cmlXa3AveWZoMFgwMCtFY29mNVFZR0V2QW5QMHk3SEdGSmNObkxnVFUvcUN0YXpQUDU0THJzbHpOSE80R1JudkF6L3plSm5OWmlEdjlvUG9SK3NTUi9PNitQRmJJWTVHenpDcU5kZTg1c1hHeVZPaWcraDZDT09UNVRiVFlaSnhIK3ZYM0ZYVk03WHZPSjZZcGJYeVNYazQ3ZjNONndoNHJvUlMwSDJHV2pMZ1hMdmkvQXFQQVo1WGpYN2s2TUM1QzczdXNOejl0UDJNNStVNU1GSHkvZ21jSUwyZjMyRCt5YzNuMzVQaHNhZEp2MTdiRE91cUJxK0xWY25jSW9wU05lZlY3NkRhSjdpSmVvM2d3SG80dEk4bDRGUS9nSm0rd3JvR2xCczFxNFZISFo0ZVVsOUlSYXhaemJFcXlNZG9MUG5aUGpIQllKQStpWUthZUUwaWVmUnpQQnU5R0dnMHRhUzlacUpXMzZDeDVSZ0ZVMHNlYVdPNXJ5RXRqM2U3ejluTnpSbStmM3JkRmIxZVh6T2s2UGZwNHNTdlA1TkgvYW5VL0lrNnJZRXhlMks4R09DUUIrMG4wQ2FBUGhJb29jcEhSNDlpZ2xNaCt4SVo4L0YvU28wS2xLRnF6aDF3NmhmV0E5L0xZVDVBSGRnNENybk5Edkp4cmErUGsrZDBtQTdMc1BPczEzbTdMMWFzOGxiNFhJVDhEamovQXd0eXhCcnh4dmowVjJFRE9GZG9mTGNPa004bDd0Y0xjdnZFSjdocnFhdEVKeFNqeERXZDVtUFV6MGUvWEF2cW5Wc0hWSXNveDFXWHQwNkRLcnd2TWt3UXhTWUFUaWpub0Nsd09qeWxlU0Q0Sk1CbU1kZm5nMlA1T0dlSUJndFY3V2xvTXVIY1dJclJ6ZHloWDZzNGNwQzVpTC9udk1OejNWbWpsQ2lzOXlQUGJDbE11Y3lKSTNBa3RVMUg0ZzRXdWQ5SDFNNWNmR1puZkZrUlUvZ1V0RUZsZng3b3JlUEg4VTdsei9nRDlkVEx1RGRUREtaOVZqOGhQVEtPYVFSZW9rUGRYcUtVYXIrODN1ZlFQSzk3WmhqNlNjaTVOUFE3dHIzdStVZXZyVzFzYTdqaHNRaXRqUTFpT0plMy9WUDFlM1l2c1NDa3BzZnJFMUFyaVZ0Y1g4QlZvdHY0YWhhYnQvM1ExYlgwTll2UkNVNm52WnIvN0o3bWQzNVg3ajVlSjljeDVrVnN5QlVkU2Q2YUtZZ1N2bURyZ00vREcrTi80dGpUVS9YZndGVHpYaWZQY1gveG5QdGJwcXE1dXJIMzVldnRBajVYek9kdmpIVldNN3ExajdCWXRKL2s1b0ZRYjEzTit3djdZcXhIUjc4YnFVSFhBTVcvQ21POEp6VnFVbGNWdU1JcGU0M090enJ6K09qb016S0grZnhvclp6SmMvajc1SG5kVjhoMSs0a1BjeVgzRElpclZwVzVEYTVnSXQ2S3E5ZFpRL0gxUXlrVzdlNmN4dmRNNWpOYmd6Qlc3VTZyMS9iWHduZXMrNG42NDJkYkZaK1RVSXN2bnpPQ2FpdHd6T2ljV1JDTXg1ZzRyaXd1YTU2d0IzSG5ncmNrYzBDNGN4WnV2YlZ4QktlbUdEVUVUSEwxWjd2bWE1QThYM0ROQUt6czlPcnZiVHZ1WGEyZjU5YnZkODU5VHptdlptVHMrTys0bkFkTXQ2R0twc3VNalZQbUdKSGxUMHFmNU9EWDJobVpXOGIxZDVUenRYWHQ1T3ZuN1gwRnhabzhlSHB1T3UwcnQ0dTdUdHM1SmZFRmordm5oSzlMOVY4NFh0R0ovRFdPTVpoK0RZNGJoQnFQY281c3M0bS9YL2JiVC9NcDdiRVZPR21FUHVGSExyMUdmd1VLcFRHS21TdUhZNjNvM3YzL3MvZG1UWW9xYTcvNGQxblhiK3dGV1BacDM0ai9SV0VKU2luZG9pYkR6UW1HYXJFRWRiV2l3b256M2YrUlQyWkM0c0JRWmErOTNuMzZZc2Z1VldXaFF1YVR6L0FiaUs2Vlk5SyttVHJBZFgzb1MwdmdoRVB2VXNYdnZjZXh2L3Q1dDNEbFpKdmF6bE9qR3E3OWJiZHcyNUpETzQ3MnJnVTkrcEphZks1enNabHd6eUhLcXZjWC8zN2dQRk5TaXlXMUc1elJYWWNvenUrcmVTZ01YNExqZnEwU2M1dGVEM3R0NkcrMHNFSUhBV0pqeS90SzVxTzg2NElVSHFGSHNwblU2OWlVK2VpaU42L3RZMWJQZHB2TkdOa1pXc1QzeDlTck9mNnViVytJL2QySTlKbFpmUHVMdW1XVzNOVjhGYjJQMUc3a21FWTJKblV0UFQvdTExa0ZuMDViWCtxMWZYRDlYY1ZBRmxjV01Zb2RTNHM4MEphSktONk1ZT25KdVVoZXgzTU5PUXhrYlIrUW41bER2WFR0MW9qUGNGckxRUDVPOUdoUU04Zi81cG9lZFJwbG4xY2NiNFExL2ZpMVJkZWNmbW5pZ05EU3phQ3BpampSWmJ4WHB6VFd0dmtRWnJGcFREejZHM2xybTkzczBUM01lVWM3dWFvQ3lzZjR2T1gyTytERnZaVWMyWmEyZDAyVWpvWkVONHllVFZ2YmNxTFJNSW9Dd2pWYk9UbS9DZGRQdlhUY0wzRjFHZGNNNXc5NzE5Uzc0ejU4SnpqYndRVmxsZGYwTlhNZGxQMk9INy9qeCsvNDBUaCtwSTVwdDhTcGFwSER6WWsrZ2lPdis1NzR1ckNtWjRVV0crTnhPSHhlbEdzR1RQZUVJM0xRNXV2cGNiNVc5R29YbkhZdTBHeS8xMkQzUCs0NDFXWnQzM1NHY0NJL1JyVDNKb2IrY0xJRXR3aDR2dm52MWp4SE9NZndEd3Y4V1oyekZ6ZzdEQ2VYOVIvVFNhVFlRWlE1czhkZzl3TlYrZW1ZM2U5QiszbG03Zm1HdUd0VGJld2JkUy9LYnJobjd4bG5pTXk3OGpxendMN01aTkdYOEhXN3h5RE5NWWY0V3NDWGNxd3c5Q3g1Nzh4eURGZzRVaUhPMTUxdko2ZWpoWTY2SVBPZHZOWmxNemNqSWc2T1UrWnFtRGhtUkhuZU5ibTd0VjU2TVlxY2FnekpEclFPSHJtZTYxd0lMbDczTjduN3R0WWFMUFFFU1YwZTRCeEhqZmFGYTVETTZxZklpNVdWcDZJMTQzYmcvZVJBMzZCaUR3NUFqekJ5RkhRaVBDMmljV0NiM1M3Vm1oRHYxN0FQZGhXOTNtOXlnUTByellRNGpZWm1jOFlXdURuUldTaHQ4VE9Ed0VReWo1MXg0aWdGeHh0ZSs1SGlYMmsrbTNncDhFN2VIVXZQbkEzYU4zU2hvcGhQNXdqdTZWSWRyN0J3WFhiQUpVdUVlZkJqN2hYQnJTNllxeUJaZjNVdXI5ZGFCbkN2akJsek93WGR6SVZTbWkzVG1pQUwrdGV6N2ZwekgxOExNRzByM20yM0ppYjlTamZhdlczcHdxS0QzdkhaNmt1TzZBMWFyN25Kcld1UWU4YnBkL0F1YWR4YWErWms5WXpYY2VKYWVBMVBIejNIYjVNckVSZjlsdXRxd2Y2dXp6c2pLdURRVDNTUkM5NmliWFlUNHFnTnVVZlpSeVB0c2IxM3lEOUw3WDNEZVdYaGJzZG1kT0RtVEhTZjA3c2E1ZjlVOXlNVlB5ZlFPbTV4ZmtYNERFcWN0S3pQZktmWHovQWwxSDJIN3Y4cVBUdnl1bVNrSXNteHRDNmRyLzNXVVA1N05aVGZMK1lNTGZTZHl2T05VajZaMTN5Rm05S2xKaEhrbHNQSnZrcUhJdWU5cXFlYVhuQjlIdHBXSTRIL2ZtOWtubGZDYWZseFQzTE1ia2o2UHBCYjQ3eC9EYjRlSGVxRVQzUjJXZjJiakFaUlhoZXh1RXMxZUpsNzFic25kUVUvN3UwOXlORlpIcStGUHRSeWd4cnRSMzFIT0lUeWtlZ2YzejhuL2NiMXFMd0t6TzRhNTBGVEtRejlqV0UyNG1MZXhNNXJvaGNiZThjMFhsd2NSNVdDRzVqelJEaStZSG5HcUFpMmVUNDI2UE9jWExOYjYvTGFwc2VEWTU3ZlFZY21UdFBYMzFrL2VodGQ5RXlVbHViQkczU3c0ZG4yNGpLR1ArOFR2bnREbE9IWTA4QTFrK2haUUwxMnVRZEgrMEliKzl3bG5IMkYrSXZnR0VQT29NekZaLyt5L216a09GM1pwT0U5cnRjNXVmTG9hdDJQblJJUEQ1eGJsM0RMZ2RSTFhlbDh0TUVSRTlaVEdwamRqUEVFSEVzTEE3V1gxbjEzdjZWak9OVXorUVg5eHNMajY5ZGN1MTdMODNQWHB2cWM4MS9ndXQ3Z3pPVE9UdWhqMTN6bUpxN05CRnZEOWVrZjJMZmRlUnNkeDcxYk1mT1JNM2VvYTlCUUM3Mk5UbnFXRWRRQjdlY2lPRTlYak5RMnV4bjFhZU13enFTK0lZN21LTEhON3J0RGVNVDgyVmsvRXlHMXdEdmhEdGZrNGgrcWNkcjJZQXVjMkFPZlNhTlpTSnM5V0xydmRmdnZqbk45a2ZPQXYxVEhpOUU2NTQ2cjVOLzJSbys4RGZGNHdIc01PR0N4Q0p3NVovYjB3RjZoRnRtbTBXMTZqeXIxQy9sclducU41MFg3ejBsbWNlamJ3NThwbXdNdVdzVFc1djJPUnJPdE1jbGJzd0RYaVp2SjY4Zm5Xa0o1amQ3djJSellzNi9yRDljNWNPZHJ3OUpTMjFyZnJKRThxY3M4SisvbWY3Vno1QnNZcitLNlQ0WHUwUWEwV2dYYmpQWSsxVlB6cEM2dU1RQkxFL1M1M2tjSHBYNk1rc3FleHBEVkxvUVBpUFBzS1pLMWtWSjRLbFhvTXpTZkRZTlR1TEh3WXlYeHBhandqMndmWjJwbk5SWG5GYTluQjg3bFZGOVp1T3lyajRhbE13cm56YkVmOXc0anRaZUFyaEQxOXdLZXN0azk0bXY2cTZmYXN3bXBJV2hTdUdwUEJLNENjQ29LTEcwQThWRGJ2NW5RVzNrdnI0RXc5T0lnY3ZwUHk5R0E4S3h0WGxOR1BTUmVKMGlJaHhXQzJWcXVtenRqZkNHdWh6aFFwalBRTHlDK2oreThKTEZiZWJjbGRBcFVaZVdwdFJpQjlqM1ZsbkdNd3liL2l2V1M0OCtadDZJN1JBZmdFOGNvZE1nOUtENERlRThhTzF4elV0MmVDUFltekZjMDRJU1NXcFZmUTA5SmJmNnJVQjBWOEZkay9GTjA4SWRHTjQvRmFjMGF1K3hmWmFPTy9yNThZQzdUV3pGM2FVTkNDYW1Qb3ZyejhHUFA1WWh6QlgvalJNNGcxeWJKdFV2OEdHV08yUlZZTFZmMnFTMi8vaEtQWE94ejByY0ZmbmdNZU5abFlNazFlaEhrZjBiY0sydXY5ZVdkczNvdU9YbzcvRDBpZGVkN1lHa3AvdHplY0wyY3pISDlyZVZlZ3B4SGNPbGNNVHRoTUk3djNIdTQ3bk4zZk92N2tUeE1wT2NDNTc5YnRSNElkeDdmWDNxbUZIcGk3RXpwa3hoWTF1ak1QWFpieElzcWpmbzJXdlh0Tk91NS9DajBwUS8wcW1vMVZMbGNjVVg2ZHJZWkpjUlhVazQ5S1VodFV6emc5V21uOG83eXgyUEF4Nm5RVzMrSHRSdjdPZTZDWGd2T2ZLcW5lTVJ4aUt5QklNdlBOUDdjYTdDT0YwUHQ2QXpSTy9nQWszN1R5VEgxblJOSDcrWDNJUGZXVDRsL0wvTXBCazhUdkU1Z0ZrcThhUDJVNFBrOUU0VWVqaW1kU1luUFJibDYrL3FlQVBST082NktDQzZCOTc5a3VIZm9EZW40SG9MM3FEMlRONEdwNE5nck9DWmFrM091MGRrY0ZWNjZ1Ujh5MFNrcmVjdm05Vm5qbU02NGlTUzI1NTYyd0lsNm03V002ZlBuVksvVHpEU2poT05Gbitzd2ZpVmV0REE0bURIVk9tWC9odG5GMS8yM1NQaXIvTE5lcmJaTnk3cVc1VmF0ZXd1RmgycXViY0huVDN1YXUrRjR0ZkEzNEUrdDJ1WTVjMmFuSmNwMVBldWVCVW9DVS9oUzJ4ZnFhL0FlbzlvKzAvUEtpSlc5THkxV3RkZFVVT0pLM1dNZ1BUMGNUOVAyWGtQdVJ1NWxLVWQxemFmbFZGSU9qbmwreVhGNE1LdHhqbDdhamQ1VTVlQ3I1MmdjNjBkdjFudkI5WjQzMEp2Z1VDKzFEYzk2WFUrV244MnR3ckpPazNsdk5oZjY0NHM1M2oxZGdOZlo5dmc2LzdwOVZRN3lHTzN5dnpGVGtmL3ZIK05JK090MTN2T21NOUhsL3Y1aGU2YkJuSmowSU8vMDNpci9odVc4ZGJVMlBwdVdWYStoZWMycDZqV3dGbC9yNm9VcVhjV21XTllyL3JWNTN2bWQ2Y0V6bGRQWVBFUnY5K05QOWVlODFqYmF1NVl1akMzV2J4RERtOWdNVlQvNnczVTcvNXhDM3hCOG9IR05jc3REaDh4ZnFVNGlPVThKam5DNXJjVFVVdjhkd0k4N3NiTHpLbkFOalhsditKd3h4Vk5iek1lVS9WMmYxMEpXOWdIVmpDTjYxWVNMekwyVzRoWHgyZ09lY3hQZE9MaEdVK3lWYTNhRkdrMzM1dm1vbXZzU3RkUWNLL3lNbU1ZNnFlLzF2ZGRCNjNtc0NLN2xSSXVCditTMEFEdXUyZ010T00rczNOOWNiemhhZysreEd2eHdodWpnOXgrRG1hN0QzVjkvMzJod3lhVUlTRjhsWkR4emJrN0s4Q2s1SG5tRzY2ajBNWis5V1YvaXhoeUU2eVVVMkJsRjlLV2M5eHZiWnJRUHJCbzkrK2E5MnBPcktsbHJEWEkxQkcxQTZBdEtZV1JMQjN3LzlrUi9HbWJwbTNGZmZzRjdodjU3SGtpUllPTjRGUHYxV2xnRDVudjJJUHk5Rk9INnM2Mlc5aTZmV1pROHNuRHN3ei9YSWtkU2tuOGJIbk9vSHdOTGUzZFF2ZmJyblY3TG5IQXAwTXl4SElZQnlkZWR6Mm5DRmpvL3VPN3JNditxR3IvT1hLZUtZakxQa1cwU1hqZW45ZExjbzZHRnBwSnRhUnZIYWhrL0ZDUDA0eUFxNFhwNXZSbmFWL1ZqOU82WWtWVG80NUtlVHQwTXJURU9nR0RhNm1mcHY1Q24zS0ttb2ZrZzFWVjVydVZnTmVJdDV4Nk9oWGJGNjhQNVZ6V2NwZnM4R1p2REhlRTZYbHVQTFp4WEdsMGVHNkoxSmt1N0Ezb1NrQXZuYzVQblJqdzF2RDlHam5rK0ZIUEF4YkxvOFhBZWFQaytPeTF4VGpZVG9tOUd2L2R0dWhDVmNUMHZyeVZXb2tsZCtGSHVSdlhNclJudU5jOTU3dXA2dVhmelBXSHBrM090d2k4TXpwR0szNU5uek9scDMzMXRvQ3FwSXlIaEV6aE0yTTl6dFpmNVFqUm83cDhIV3NFVHI2Tm5zOFdVeDlDUkhsZmU2NXNrTm1ESVpRRjBmQmJubzkrWk1GM0JqcXRHNy9mOS94a1hhY3Jyd0VDLzB6VzdvbU5OUHVXbnlNV3hGaDZLbDlwaDFmb2sxT3NtQSs1Z3g4ZytyKzNSQWdkNVkrNTdDL3NJWG95RnRuTHB1MUFONE1zWWt2eUQ5S2JaTTFveG45ZmNFNi9RS1o4dkZpZGVqN29tUHBFOHpZWGFWOGw3M3pDdkc2NVpuVnQ4Qm9RMGc5ZkFYZUFhb2hlUDFFandVL21GWVNtcjg1S0d1dWc1THVDOHR5MmpBVis1Wld4V2RmTDZoMThYSmJiVVcrUDE4UGhyUis4QjBrUlBiY1FoYjN2dEEyaUgxVi8zaGljaDRERExlNHpYMXV2Z2ZhanRIUERGNFBLdEtsL2JhNXhuOHRCemxQSCtHMkFrVytaS1I5RDFmWC80ZFUrMnBZV2VpWVFtR09sUGNhTS9zbjd1ZVdaQUw4V0kvRTFaWHdtOGVPSm83UURHUW84Qy9EZHhrUEYxQTFrMzZ5YWZsZXBOdzB4bzczV0N5Rjl4L3Y4d2F3dC9sSGcxbTBuejlWU1RhMTMzZDBZZnlaVUIrd2VlY3FTdTNOa2Rrc1BhRzdUejhQMVpGWDRDMEpzYnJzazhVRDN2N0hqeThQMVJmQjl0MHNRanMvWjdyWE5QU281ejFudTN6WE9PbllKblg5ekhmWlA0d0QzbnRUTVRCMGFET1dYTHZaZTlnWWFYcUJrdjJ3L3NBNzNyZDR6SWcvTXlLdms4T2hab050RHI0M3piaUR4OE5zWVJyT0ZBQ25lMVhnWXNoK1MwTkF1L1BaUTl0cTVwck1YUkJOZDlZTnJwVGZLczZwbEZPYy9DdWNtM3gvUkg5bDVIRjZadCt5TURuUDhialBmY0lWZ3k4SWlLdlE1S25INUp3K3NVbU5xZWNrbExmWlNhZFpsNHFiejNwTzdHc1VhNW45Uy9qL05jMzR1NXZrOUU4eFAwTllrK1FzZFZ2NElXL3JWSGVXVi9zOUtIcWwzdlJWaFN6ZEthdFZ2blM5WGFzNVNjTXdxcWlUTXRlcm1OOGVnMyt0WmxEZ0ZleDVEYk9PQTVnKzhQZUZ4ZGVKUTlUZ09tWmEzMHkzdE5aQjUwcFExRnRhSEx1clhNaitDR2xrbnlvSDQyOWE1Y2ZORHpjcEgvem81ejdZam9UWTNBdDhkSlpjbVR6aUxvU2tDTk4yamN0MnplbzI1WkM2cEsxaVIzYlhtMlIyOURPZlJpWE9PZVAxVC9HRlo0c3MzdUdyUVpRRU5CUHZxZ3lScHNIY3ZZNWpycXhUTmozcUdOem5YUXNnQy9YK0piUy9YV04zN2M2N1E0MjFlZTFNTnJ0ZzRqa3JuVzdrUDNZVUg4WW91WkNQbnZrbGFsWnlwN2oyZ3UwUFcxS0RRTWhnL09ZUnR6MVFUeVdhZmJCOVFDY24xZjRkL3R5Y3J6eGN0K3FhbHRQaEVzL2JMTzgvaG16eWo1bTdTQ0NxM3p4bjNjbkQvR2VuMUhMMTRjUEJ6clppZUdWVC93V0hXL2d3NmVxYVIzc1lWTm5tTmJySGRUWEVTK0hxTWtVTkhtZGcvL2s1NlhsVjRZdC8wd0w3a2hGRk55ODNPVTEyR0ptMHgxZk1LUWNObHo3UXNlSjNmZlZ4S2ZFNTNnNk1mR2pPaVdvRFhWWTJhejJpd3d6OEpuZlRXYmVXYVMrWGNMbjFFeUx4L3FvbWVLb1I5SFg0clpLWWNqM2t5dXRjMVhza2JyRFlLSnZhOE5zbkpNaC9Yd285eGprL2dLSnJZVTdaM1ByUGtQK0lUbVhxQ0ZydnVsTm5xdVRjVFdEZi9kZ1lOd1A0N21ldm9VbC8vM2FIWTFqL1B2bmlTZWlJNmNVYWNSOVN1MWx3cXZzSmExZ3NGNVlKWjZHT0RCZFhjK3dXWU1XMDg2ci8yYWZsUWd3YnhwRi9SbHdUWVBMQTlLbVRiV1NJMkUzN09IMzdPSDM3T0gzN09IMzdPSDM3T0gzN09IMzdPSHYyLzJnQktucmJZbitNSFVla1R1ZWExRXpsUHE2Q3diOUN0NWpVdkNOU1h4Q3JRZDlPMEQ4NlVhL2Q3S2ZkclA5VnR6M0QzRGxneVdGUCtTYTd4UzNOR0pZRXVOeUQ4MXhnalNtbUw2K1BOOHFDZmZIbzhmM0hrbTJydG10MGx1MUpJUDNMU0g4Skc5MTBRL1ZZQjdWdVBIQTdNcDZORThwamVYZ2thN1d0TVB2RGxiSUgvSDdkZVN0eFBSd0NEZW1BN3dJWmxXUDJoak5ONnJ0SmRHOXJnNVhkcFM3K0Naa1VBNGdLUytZbnFwVi9YK1RONEJQd1Avcks2V2FzVFZiREd2Z2RoZnkrRm9mTDJnVnRla3hiVnd2aWZWNlN0Y3gyZkUvbTUxV2k3WTk1c1JUalpmN3haemxBWHI4eE91d2F3R2gwMjBxa04vSmVlOXFkeEhkOGIxUDJycjJuK1lGdTRRWlk1cDlOL3VQYi9yL1lWOENhMm40S2tiWmF3K0c2bksybEY3Q2VQQjU5aFlLL2U5V2VFY3prMloxdzA4cTljR3VScXVUNDdlcXBkNEhRTjRUZjVLM3VCYVA1Q1U3bGc2NzcxN2Vad2E0VnlzcWpmVVVIdTJSb08vNmo1WC91NktPeW5aNW5ubnFFUUg5YUwrS3Z0dkRubDlZYzR2Y0NZUDV0Rms2YW5LeWpGUHBPOW9UWmVlMmN1Qy9yTXdJYm8zcVczcVVCL211WFRIQ1AyTmNhMzlTN1V4N0ptOGQ0QXpmM0h1TU8vTzNMT3owQUloUHIxbEQzL2dIa2ZDMWt6Rm5ELzhsajN2SjFuWXU5QU0zcnpTYzRUMTVMK3RaTUhmSU5vTGtDSHVVZy9WOHM5TkxYVXN1cS81WEloeGNyUHQ4cTBqdlA3eGYvL3IvL3l4Y2VPM1AvNzdELzluc1A5ei8vYnp1UExmaW4vOEszUGZOb2VmU2Z5djFmWi83N2I3dy9MbjI5Nzk2WWVyNDl2K1g2a2JSMy84MXgrQmUzRC8rTzgveGpQaDBJK1ZrNHNLUmNLUnFweGNFNUFIQ1VTbnpTUnhzekFieDlGeDNMSFAvWmdvVjQ0R3VvaWpzb2VLQ2JkQjFDWklaYjdjNGVvNGhHNGM3RlM4eTdySDRIS2xsRHZ6QjBkQ3lUZytpSGFNVm9FWjdSMFZwZVM5dWM4NHRFL2o5MUUyZm45K3pWWDJlQWRmaVVVWmxJMDNoVExyZUxNTFFZMW1ndzc0bXYwTklPdmhianNkN1lpelMxN0o5ZXIxSytibXhKNFFkVkphM1hSRm9OOFBuRWpHOTErSEpxN0ZNbi81NUExUlN0U0VDNmZmUEdwYmRLSTcxSGRlSElpZXFxUzN2emQrYnptenBSNVVGM05PMlJLbTY3bENMMU5EQTBRS1U3SUpQVVZPWWVwZ2FTOWtpbHFvcG8xbjhsKysxRXNXK0RtK2JKZGpjZytUUEhybW1WVCtYT2FzaTE2czZ0c255cjFyNHhNd1VLUEV2cGpNMEM3WDByanorenVWOEdHazdqSlA2azV0QzVRM0VxWktNWTVCQVczT3EvVlByZW5WKzgySmVpV3JHSzdlRDVCUDB6dmZxYVNBUkp4bWNxVTFTeGRzVXl6VWM2aVM2MmpBczMvekU0QlRDc3J2dFRReGxiMnZodUVrajBUNjFqSEZzRGhSd0gwMG1TSlpRKy82M0piQ3lETUhwUk83ZmxKM2M3M25EcTRVV1VVVmkzdnBHMUdoNEYxVEVxY3ZXOVBGYWVuRTBSNmZ1Szc1VkhaYkcxS0VCM1ZVNFU5bnU2d1UzUEhqU0lCcldKZHFOZVJrZC9GcDBrR0NwM0pNd1VMSlBCa05pTXNPVVFyRDJUQjEzYUdxYmRUcGRzY1U0SzQrSTM5YVYxYTFjdWlyVVFYcnBLblRyeXd2QmhFM2hUY2lCKytqS3dWdVVNWEw2RE5tMWYrT09NZkN4Q3Z5TnJuekFuTUJaSlB4bTlVVGNVZ0dKZXhDSVE4L2p4aWxBWFVjZHFUdTdpMEdkeXA4aWg1c3FzSjMwVEVBdGoxMS9hS3VFQ2R3WExyMXZxREtNOVFpeUVqNnN1aHRZSnE0OGVMb0MxUklvRFJ3cHlNMEVBa0x4K3pHWHJaZHVrTkQ4SWVUTCtPMHQzR3RhWEcrU2ZyUk0wWFJpeVBoYmRhalN1N1JLaUJPdlVkSFJaSmpubzYrRkczR0psMzMwUEZIcVRQcmhiNjZQdEI3a2JCT3JHZE8zd3VudEJ1dTdUWFpOYmpOM2FpSW0wN1RaL2p2U1JVWEZncDF1UXNIdnc0S0pTdEZVeGJpbEhkNFkrdUdyWTBMZGJkYjJTeUorMFN4U2d6ZlFKR1BPRCtDMDdIcXBKNGtNQVpsNGd6bEl6NXpjb1VITlFJRldyK0RWcmhDNWQyT3lXVHU1bnUrRURjUnF0cG9rUmg1bTdrdWE5NUtybFczbVp2UURjT2YvZmh0SlcrRG9YSHlzKzF4TEFXN29OLzkrVzA0U1Z6ejZ4RXFhUXNscm1WMFlSMXQ4Sm1qaVRqKytXbHY3VmhPNVBWN21XdjZCM3FlQ3ppR2dIcUFwSnpjbVlqWG0wUVVFM0JWMGowNGZaMnFlWW1RWjF4WDNUWFZnRnFjTlRkaVRUVVNabGprUmsyZG9oYUVwVWVtcllDMFpTNXk0QjRNeXZZZTV6alAxZ0NPKzBWbGV2MnM2bGw5aGRKK2M4Uk9vY2hSb0VyZ3ZJVTQ2VnBHVnEzTzhSblVUajFqN3c1VGRFWFVEaTVjU2psWHJvV29UUGpyTTlkMlYrM3RuZUY5Uk9CbnB0L05XWmU5dllkem93ZDFYdXpPb3h6a1dreTNtNk1kZG5ZSHpRTHpYT2ZPMFVLRlJXeVB5QjJRNlRmbllyZHpWZ1c3Y3h6M2NJeE9ZWXJGTVd4cEhDYktNdzl5M3F5ZlNyZTRWaWRJNnFhUnpkSE9wV2x1NVRVdjY2UVdFNHcyazZnYktpOUtpczhxSE9PWWd6T0pXZm56VzRNeXY0UUVRRmgzOGk1V3ZvZmZhaFNFUEF2eU1qZy9QYlhYY2F6UmZqVFVSVnRhZ3BxQlp5cFBsc1NyanRTNHREVHZuSi95U2VyN1IxZ0VNRkdGT082YXVraTcyYUpybmdYWGZPSmNlNmhTcitvYy9aVzhkMDN0L1ZIS1BWZVQ0UGxIdjBjK2tlYlJqbXk2VEpWY0ZZSFVHUTRvYW82Snc5eTJadjAxbkNLMzZjcEgrTXc5ekJadDFWMSs4ZFM0UE1ra2VTcGNlL0lJQkhHRFNSVjFFNW5lZGYwaVNKcmw5c05UNFl1ZVNBdmxoZExmRVdSVEJyVlFIeTMwc1lHSTY4UEZ6NDZMZ2JLWTlaK1docWxVS2swVXJxRkVwZHRSSXh4L2NMN1hwWTVnQWw2dlhscWdLLzFVZmdjbGJ5a01pVnJDdlFucXBjTGs0anlwdVljMXovSnBiRUt2TWZWaXFQY1B1STUwVFZvVGJ5b1VCdm5PTnQvTnh0OGpteXdSMGlaY0ozb1ZtUHBQVUxDR3FUeHhMbUlJSm56K0JPcjlOZTF2MEI2K2k0VDJ6cXJjbmFiUENWUXZwelBSQmVWS3REK01vMTQ0dG5ieUdGR1Z6Tlh5YUtaQ1ltVmkrZWZwK3E5eDluV3RwVGVkRXlJdk5vanI1MHZqYVl1Uy93MnY1b0R2UjZINk9wK2srWDVuNk91MVl6cGhZSjRoVnQ5M3pWVU90clVENThMSlBZVzRDelZlZlQ1SVA2NXcwbnJxY1Z1ZEUrOW5jcjZDV3JGSGEwbHlWb1ZDTUpTemtZSm04NzdjY1MxajYzV1FRSnlvU2Z5enpYTkdYanRZK2hhcVJJOVZyUmZhKy9qejIrcnIwUlM3ejkvVHlYR2tDRDlmK3ozUFdqLy9PVXJsNEhXMS9sUHIrN3RiOTh5bnpMTjVWUzdYU2ttZU9WQWEzOGhraUxvTnE0T2M1Y1lwQldiOGE4QXBaVWJ1Ri8zOVQ4ZUtzdEZBc1JaaVQ1NEt1cklROVI4ekFUbVdnTThhNkR2S1NOUi9MQVQwc2xpamhTVW9MMU1CelJkaWIyd2dxa3B5UDc0ZHlSbldEVDMxM0tYdk16TVdnVFlYbnZiMHYrY0cwdWV6UmUrYkpScmZad0w2UnQvMzNaNTEzLzNObERGMUU4ZUNmc2pCazNJME0reVZuTjEzSjdiaFBJeFRqazcxK1oyNmJralVGdjBZbjduZHNycnVyRnNvNlBKcXVuZVZvaHVwQWVVeHZUa2pvWENVdkZXSGszNVVNUXZoMURGcEhnVHVBTkJicmxJUERhem56NmdjRlpPNzV0OHJaK01WckZGOTl4WnozNHVyMHpXT2dUZit4SmxXaTBab3h1WXE5eE1LUjhka05DamxWb2xqb2pWZHR4V0tqOHJCQVVXaEhjNjdjNmJZaDc5bk5mT3VVbmxzVEpTT0JOZnNralArMXQ4UHFZcmI0RGJLYjh3eFExcE4xZ21TQldaTlRYci9VOVlUSzFnckpaVW1qdGxFM0xxb1kyblJTeU1xZEtBcS9Wek5IcnQrRmczWUtneUpOWnkwZHRVdjE3QnNKdkI4bnJ3ODV3Z2tQejB0dlJoMUhFQkFFeGJSK0hIdVRSUVZLTThDaytUQjFLVkpBQ2ZhNFpUT0xKU2Y0QzV3aVk1NmlPT1NmdlFzUUNsRVRwMEwrVC9MQmUvWHFlVzJkUjFxd25Sb3hlcXRadFJWT09PU3ZjQVlkbHhkeTdtd0hMMjR5UnI2Z0lzY1FjUDhBOVpSWThlNWVpZTVTZ1ZJRW9lWm16cy9wLzlscXZTcXZ2YzZldVU5dmpWbllIOXpwVjdNbmY5a2xpeWZZSmJaMFhaVUpZRzUrbFNvdGQrZm03UlhaR21VQzhXdXBXV0JBdk5YZkphRHNzRjlCWnNiUFlnNFN2Mk9NV045U1ZBMldMRDdROURxdHFYdGNmd00rbkplUzhMOEhSelNBQUZXTVdmQTliVVdGYXlCKzZyNHJmWkNvOW5PVFF4SjQzdEQzRmQxMFpaMEhJdmp3RHhmcVB6QS9RSG1JR0ZBbzNkYndySFhFYjBibUpUcjd4c2xWQW5vWGo3Y2lnSGFKRVlSVjR0QW5qZnZJVXpBSFZCUUp0eWFBTWZBRWI0T1hvUG1PV2ZxdnNWS1JCblltV09pSks4WHAvVjlxdkZLbG5sMkNiZ29EQ2RMMTd4aVNpd2RzNHR6M1p6ZFhOR25hcktQRHJiWjNUazRsMjUrWC9UOGI5aE1YOFhQVXYvcGQ5Q0I5RmNDd25ybjFCTWduZ3dOY0RDc2l5ZUF4NW5KWDJ4emtiZ2JjTFBLY1MrMXNhWjJmMVRObk8rZUd3YzZpMzZ0dmM2UU90RzliSmZCVUJQWjgrZlE0eGMvUnlzZW0vRnRKZit2SDlQdC8vZEJsS1VmSmZ2RDI4Ly9kMUNXck1yU2ZqWEs4aDFRSEZJdjVUUHFNYXhTbE9BbjZ0RW5TdEV5eTRYYXl3STFTQjFMZnlsNzhNdmc5VEtyZU4xY2pmSnF5VmZQb2g4ciszdmZtK0YzY2VRTHpIUG92MitYZm5ITmt2Ky9MK2xIMkIwRHJuc0ZIWXVpSXFiUDYwQ3c2Y1FmMERiUFU3eWI4SFdtRW5RSXVJNmpzSVJkR2tFSCtjdW8zMlhlWEVsSkp5a0dIYlJySktQWlc5OUFGbDVFcmZ2dmNabWhzZXN1TG43ZUhvbVpWeUkzUHZPbDMxSGp6MTNzbFZtWGFqWXczMW44bkpSRHdTbksxN3ZzM1BnZVBNS1RmYTdnWFFrOVhEM01CeXdhRWZRYlY1MTRIVG55MXNwMGh1eHNjWVhNdk0weExaQ1daY1JLSmVyak55THhOeUx4TnlMeE55THgveEZFb2hNcm9qZWNmaGtORDcwR2lNVkJvYzJQNXI2SzNua1BBc2ZTb2JOYzhsMkhTWGFWN21DVGJpbjE2K1k4SHg2aWxUVzR2dTVJUFVmQmNGTFdNQ0k1NE03Ym9JaE1wc1BDQjV2NDVqREVFSGh3NVY2ZHVEcFNleWxjRDdySlBSd3JqLzVLVGh3cmlQelZFL1ZsemJ2VXhNL3JWTzFkUjczaE9QNjVjdkxWTXlBYVBhbTdmNXV4YWdYOGlvNStaOUlRRlRBU0o2ZVBWNnRVbTdWeHhYNzdQQ1QvbTVKcmxUM2ZWUFRra2duRVpxVFMvSjdvVDFGZVorSFh6Szg1clRPQi9NR1BGY0hyakpaZVo3U25TQ2JkTVNPYzEwYXdqL3VuNi9jaHVxSlZlcWhVYi9TSlZ0UGRpS0ErY2Q0SW5zZlpJeENnRFJDQWpaL2w0eWVjZnk4S3FFbFhrbldLSHhNbmFJY2FVQjNLeWlPYVJjQTdEOERmN1lxaGszdkVlQjJVMGM0TDY1eUF0M0tCcklzMlhrdzQ1WVRKUTlZOVFidHcva2hFd3prWkRYcUpOMXhYYU94ZDEyV2pvUzc2UTZwOStvQzEyQXhCZFJlTkhma2RuSjhvaFlmN2NKSjlXMzA5VGlQME1oUFFBdEFhRno4Ymk3S01Cc3RrTkVCaFBZcXQ2RHpSZkgrTjE1dU56NjNOR3U2emEwMzNvNkYrNU92cGthcmpuRGx6VlFYeWhLQmFNN2t4b3FyOUpPV2pxSm0vSDJGMW14ZXNDTGhPOGRQbHh0cVE1d2g4My9YZ1lBTG5WOFF4NWtjSmVUWGJic2ZpL2pDT3Z2YktQOS92WGxkZjc2SnFjbzBYbW5PMjFJLzROT0txWnRxSHJ5bDdwdkxGazU2V2k2d2FSWG1CVGhFbjg5SHJnMURSSDBYcnNYNVJvZXU2WXJwYVdrVFdTaWdFdzJkQVB0SmFqRnRmSkUreU8xcmtxRkJIaGQ1d1V1K2JpZVAzVEQ0SFpqM3krbGNpdGhoaUlsQnBEVmlIc0tacjR0dnFPWnVvMDNZb1p2eGNhTDFBem9Yd0dLUnliRnNqY3BieFhvNVUzK0xtdEtaR2p3ekhQa2RWdW43NnZIWDZhNXhEUm81NXlFYjlzUE5LTk5NUGNIWU5KOHRYVmRoVmV4WmNvQVgvNmZGdkppZUJLYTdBUzFpeTZYMDRMUU1KUlM3a2lLT2xaL2FTUUEwemhnd2ZxVXBXcTlmek1qazUvZFB5MnhBOFlaZDZMSHc4WGtiN00vaXNaOHkvM2VoNFNMaURNbjNtbU1xRzZOVjdQTVMyaGZiQnkzWTU2VDluby81MiticDYvcXNsQWozUGV4aFMyZTVvUncrOEJpQVhweHJDNUh4eFl0Qk13WG53M2hsTzlpTTFxdE01UjJqUUtrNmVKKy9MZjNpY2JIbVBDdVpJYlp4cytoeHgzbzJmR2I0UGpubU94N0VZQnFxK2RhekpWaE83M25pMi9YUGN2MEErcDh2bHE3Zy92TDUvM1k5TDU3Znc4OVhhQ3o5bWhXN0hUVVFqaDA1dGVTNVhvRjd6M21XQnBpMThzRVBPcnplZnZsRVVIWGxOUnc2aEIwYjhIK0gzcm9TNitKeEdvdjVqdXRCZkRLVFBMZUdnbUtpbkdaUUZPRVhCM0JKMVpTcHFDbExLQ0ZuS0ZLekpTWXVjeWh1dTZmVTB4UkNpNy9QVktiLytRdFMxdWREOWdRYTlzYkY0b2ptWkRvb0hRYitpeHFTNUNybm4wemI3NXo0S050Y1lOY0EvNDl0S2Z1TjBXN1ptS2lSRjNiamphc2oxbjlyejM2V0xWSzRuN3I2dUJwblltSFdsNmtkL0dNbk1pNzBGbXFYMGQ1QlhERFhHUWdXRUY5VVZPNzNOWk5BQUpEcHpNQzJuREMweWUvR2xScWlNU28xMHo0d1MxeFJGYjc1ZFRqNmpvMDd1eCtCMlg3THlYc0RmNEJ6Q2xRaHEzVE9qalovWGhmZzE2NHNlRzVzN2RLTWdiZWdEVGVybFQ5WEY3RDdZY2Uvb3FTaTg2Y0dnTWlXTVhySlFlM3ZYMUxzVjl5TS9odzBWQVlyeEVUMHplcTJkSjNXbm5uVGUyWjMxMHJia2s2Y0NRcDVId1hDOVRYeUdVOVVPYzBweklQSWNpSDdlVnh5RGp2aSsrNnZ5UFI4cDVQekN1YXR0UnNtNEQraUhKYjVIQWZPdXVYOCswRjQxM1B0a05KVDNObndlNko5a2dkbzdnVVl2c0cwSm9zdFYwZUh1dWplN2VDM2Y3U2RWMytmbncwakJlYjZ5OHo2QklIZTQrKy9IUFpnSnRQSjFHSEJyYUtnZFlSNUY1bmxNR1NEME5tdnVmWjVLejR2emJxaGdxNU01SDcwRzIxdjcwUkJxbkQxUmNja1p6NEtIYXhEUVRheEJycWphMFpQT2tXM2VuTThVUGxRdDJGQ0ZkOVdWeCs0dHYrTTBNTHZaU0VWN1gwSjRyZC8zSld1cW4xbytNOW95TmZtL3pmdllkbkZHUXkxRzJRM2NhNGphVk4xekpQZXM4TTdBT2N4b2lGSjM5anRIK0hWbmY2NWYzeHlWeUx5NVNFODRkczFBOUF0ZnJ5SUdsaEI1Uk4zS3NTWjVuL2grNzZ0ZC8vaVQvaG83YjZNTDREdFh3OXEvb2FZQUdCVXZCdFpxb2ZXOVFRY2IxbWt2SnZPeTg4NldsSXlwVitWblpWMWZ3NW9zSjFUbmRiS1NZL3ovaXhpdGdhVWJJM3dHdnROK2RlVzZ2OGlmc2tsZC8wT05Eb0VwZkJtOXJMdlYrNG5MdHhwcDV0WnIvektkOUVmWFZ2TmNmNzFBa0RKbVBXVWtKSTdsRnprVjBvMTUyYU1FTkNSdHdIWUJzMEd3VFovbzBnK2lGelE3M2RCbko4L092bmd2a3U4UkpZNjYzaFozelJmQytEUWlTekNVY1lRV3hrcDR1bHBUcEQvN2t2Kyt6endERllIci82NDVyM2VoVU9iUmo3NGEzY0VqM0pzUlZHcy8rNFJCaytLNFljSGNEZGZpdThCTXhSL2p0WHpCU3A3K1hjb2kxekdOMU55cFk1R2NyZkNWbzBwenN5QmpUTVQ4ak12WnFiMjRUdTJEVjRyejA2ZmxWQXBETHc0QTArSVNINGlUcHlydnhWeTRzUmZweGZPWW5sbytqK0JWMlI5KzVYa0dYaUhNQjZOdGpLMmFZWkpyZitldVRaaGJKa29kQ2ZTems3eStJbmlSWXY5OXhMT1Q3S1dkdHpHT0RBZmtxa29hOUlOc05IUkNiNGdpL0d4bnRUa082ZDk2Y1UrZ09Jd1F6cm55VENGNWlGZEEvM241MWhkL0JxYUc4ODRvVUZFMnBwZ3FmK05FWXdzbHJ0UTlCdExUd1ltanlGT05yS3hIKzJ2OFFBc1dySFAwaGdqdlBmQ0NIQTNsaU54amVpYlBLSjZrd1BYVStmdGtveGRsNkxiYU13UHBJY3BCTisrMUUzcHF0Q2JuZERlcjl3eStyUkRBMk1MRmVmQXNUbDVrM1lYNXh2TjVNZ2gybittVlRtYWdGRUhqY09pTkk5RmpzOHJ2NGtFM1JDTnc1MStyZS9ZTVdiL1E5N2FsWnkzUDhEbGpWVStKWDJseHBnMTVmR2FPZTkzQU9adXJSSkQzYkRQYm1id3ZzbmF4a3A1VHl2NHdqdk42NEs4TDNlZC9pSTU4a1k4R3hjOXVZb2xheklVNjQvZFJNcGtQY0E0ZjUzVTE4U1BLSEd1NkIwV0tEVW84Z3VNczFiU3VoQ0ovT0NGcWVoeUx2RVhObGszKytmTTR6dnUwVU11YXpQMUVKM3VWM2NOOWFaNDhyZlhjT1BreGlsMXIrWms1SEoyQmxQYzM2SmQzS3VaeHplcklDajkyZm81Y3FNMDlvajhJbkFYQ01zNnZPK3FIMExQRDV5a3c0OUxyTmY4Nk8rVjE1U3VzWTRLUDgzTmwzeWdySzR1c2lkOEc1N3NOZjRmdjkyWkNmRGlzWU90WStOcjN6NTdMdk05UmUvanpFVXd3NlpNVE5laStMSHJ4T2NKeEVINitJUDFpNWozMzBaNWhuYS8yZUNhSGp0bzdCZmQvWC9TOW5qL2VWL1E1MzFUSGNuWXRWU3FtdHoxZW9kWU9BZmRFOHJPTlkzWWoxdmN0M25PNmRLcVZxd2l6Tkk5dlVVTFdrbjYvTm1ycXBhdUtPeTltOWZYeloveDJjK1hVeDNqczhxekhhTzhOcjVTeDhYbEwyTDU5YnEveHJPV2JDcTRuMnJlQnZsN2lwWExreEE1ZzlHM1RFYWhmZVJqMG41WnpxYnV2OEpHOXlYM3hPK2pFOE1nVkRNekhlcTFXcU41eS9RWHFiWkhYM1BtMU5jaHR5a3BvVGVySEM0emlmMFN2ODJFK3NPVzZtYkxvY1owbWkzWjgzdm5Ta3NPbmt2bVpGeU5jYjYzcjhHN09GZU5WWG5zdzM0TzhoL2w4RWZ3bG1mVUlNSmZLYXhib2hSNEIwOTZ1dDVJOVJzMjJQRTl1dWJZSEpZVWNrbGRtazJ4N0hBc2FtZ29IQlpHNitPSm52ZWtVR2FQeFNsYnNKbXFVdjFRcDhIOHdGbkU0S1NuQkFlNW1nOTVkOEorRnRRYWN1RnlKak96bDdTZHFRZkljeFVPcE53ZHFnV1c4ekYrdi9SNWdYcitiRnppYTJmYkkrOTk4U0Vtd3dzZlFWM3M3YnpNdDlqeTVQM2x0czhnbXpITW4vVWpQZldxSzRWdmNTMGJLcEZVOWVWOVo4Si9UUi9pbzBtQzl6Mks5RW1GdGZSS1R6L09kckwrMzZjdlg5M0VxQjYvcGttRmRsOVpzdTZ0Wld3MThpVy8wZjRtQ05IZU9FTDlPM3ErVnc2bCtCRE45aVhYZE1HNVVxelgyUG5tTVdtOFQ1Y1lQMUdNa2wvenNuSmhnTU1oek9FUnZlRStpWUY1V1o0eCt6QlowSnNpVUZoZjZ6RUJHR2U5V3dkbjlweWs1L28vclVkWDdKbDczcDRoSFpiNGY4bGdPNndGK1YzS0ZHQlBNNDh4WVQ1YVRiSko5bXpaVHM3b3pGeU43RU9xUjY3eTgrcm0wVVU2Nm1XOElrK2QvaUs5aVgxamVjOUc2VXQzaTQ4UW51R3UrZE5qNWloUDVjUlMvUFVncDFwV2lFNHBSNnBwT2wrTzRIbHd6U0ptaWRZNEpvdGdFZ2hNcStrQ2xIbHpobTg2cmJZSHFJSzRabk5uVGNqcVQwV0s5WnZnY2h0R2w4NzN6dWlJSDUrWjVKSWNPMUdqdlFmM2dpSUIvQk85WDhSamtTb2pPempIUDY1R3F4QVRiQjkrQi8zNTdjbzdqdXFiZ3kvS1l3cmZobENnWkRvMmpsMzRjNzFUN2pEL1FUNzNNZXozSkFCOU9yME93cEZUVk0yTS9HOGYzc0M0c24zM2VqTXd3OU5PUTViVkhSMTNzUnNQejF5TGY2SzJkMlhQNGZmYTgwU1J5WFMzMWx6K0dwNldyS3RrcmZSM3REZTYwMDdhdTk0dmZvOVFYelBlb05lRi9udFR1SlpZYjlmMlEveXprTTYvaE16Sk9FTnlyL3FBMzZ2c2I3ajAyV2lwLy9kR1h0N1kxMmRMWEZ2MjYvdnBHemxuT0ZUazExM2Zpd0FiYzZ4WEJWMDZYZ1JSR0JRYWR6Y1poUFZNTkZiVCt4c1h2Ty8wWU1rTlZCMlJ2RlQybTVzOTJrL2VyeVBPRi9sSjQ5RlJqZnZYN3ZoMno1MTk4ditmZTl6dXhCZS9qQmJsMytmZTRYQWR0bEZzWDdENFZ5cTBGVmtqU0NBL1BKQjZtUVlGSHlldmNEK29Ma0hoZ1BvaTdUakczVHAvekN1YXdKQmU0UmFyNG1jZFRVR2hudVI4NTgwbFBoRGtTUWM2MGlaaTdIc1drY0hNVmlFdWdGeVA2MEN1a1dJcFRWUyt2Y0NFRUhIcU1ZaEx6amExanJaZTJwUlc0TkpOeVp3bXZKZlNsSlhEUnlJd2V2L2NlNTVIZHo3c2VLU2ZiMUhZZTZEbWh0alBTRjl1U1F6dU85cTVsRUp5OXBlVm5HMzUvbTJqQmNNK0I0Rjd2NzY4cjdHWEphNXowYnFIUDFYVUlUb1ZvQTVqVnZaWmFCZDcyUFpaNlJVN2FROE94c2VWOTFTR2VRb3hBN3pCdmxzSWoxSUNiSzJ4dU5kYXVjdjZTbng4TWMxbnpPbkkrMWZTT2F1Y3hiYkU2REwvWjhoNStMN0R2d0RXL3dEd3hoWGFDMVNjNksrQUVsOUVjdjlEZ3FsR3NoZjFzalI2eC9xNzdBUFR6TG1JVU81WVdlZkVOaHpYZW1aUnpJMkR4V3V2VWM5ejRlaGRVSjRrbUI2ZTlBV2M0cTRGM09FYk9WTFQza0liWDZGMDlvQThwVC9jNTkrTGExN1djcy9QNmFiL20ycUpyVHIvVTlxZGE5dCthS2hmbjJuSlNWT0VVMFZUbHVJSHUwY2RpNHRIZnlGdmI3R1lQeDlWMnRKT3JLZ2xUY09mMk85TnJZK3E5S2NQZzBiTnBhMXRPTkJwR2pKT3hJdjIwYzRSelNGelhqUHNsTjQrWll4R2NuRSs1U09NK2ZLYzE0ZmdRN2E0NlJWT3l4bEQyTzM3OGpoKy80MGZqK0pFNnB0MFM2NmxGRG85QlU4T2RIMDhQdnFxa3dYRE5hMWR0Y08wWTREcExFbmhOdjMyVG1UaXM2Um4rZk9lSVlCQjZyRS9DMWIxNTdiRWZxVW8yR2h5MCtYcDZuSzhWL1dIdWQ5eCtyM0g0REIzVjJESGU5S0poM2REZXZlRXFsczhjMDRuOEdDVkVGMGdNL2VHRTRHQklENHI5YnMzVkMwVXZhVmpnYk9wNjZmaTVReSt1WFA5eFBBTWM4MURXMEVtMGRoMkRLNGZaQlJ6NG84ODN4RjE3cEo1M2Z1ZFczWXR3RG90cnAvRnMwUjJNaGE0OFh5ejJOL2xQcktZaTF4QjlDViszZXd3Sy9CcStWa3l4WmlFNGdzemswTm1BeTFFNFVxdTEyK2o1ZG5JNldnamFXZ3BmNnpMK1hNNk5aWGlGeERGeDdZMS9WNU83V3hRM1VZMWoySUZyeWlQWGM5NmpWRkkvVnU3emtvYVBjZ0Z1c3Y1eWhmM1dqamNjSDdYanFxQ3l6dXV0NFdmQWRObldiSmFCOXhQVGdhN1JkWXNjQloxS1dvMW10enRTbmRBMXorTDlHdmJ2eEVsUjdzeUZ3NVF2NUxPTDVFSFlGOUZaS0cwMXRBYUJpZVRTekFoY0txYWNMZzJPazBUTGdNMEN2QlJ3MUxuVFEwMmNaR3NIK3M0ajFUbDY2dmtZVk9nZ2ZIUU8xZnhlRVZlbEJmVE04SGtBNjA5dWpkSDRwS05IL2JtUHJ3VzZkaXZDMlNJOTJwcVkxTXJKb21YUEJOd29Gcno3eHFEMW1wdmN1c2ExUzB5dVQxMWFhN243MW5QZGZMVE84ZU9qcmtDdGNxVnpZRlk0WGR6WEV5Ti94KzFMY0JQSjlia0xEQkRSV2M2MXd3dHZnRmwzNTZVOXR2Y08rV2Q1cnA4ckY5cTBnMXlMa3pvTzVzNURqM0NRZnNpTXR4Rm1IejhuME5WdWNYNUYrQXhLbkxROCs3elQ2MmM0R1lxRmplcjBNNmlqWjVTTVZDUTVsdFo5RU1lN3ZuNzhuNEs3cUhZN2JGQW5Oc3ByM2kvbURNM1h4OFY4bzVSUDVqV2ZsbXNEWEdETVNXNDVuT3dydEFIQTBRZDQ5K3FwcGhkY240ZTI1WnZ5Mys4Tk1VM3cvRndENTNmSDdJYWs3d081TmM3NzE2N1pCUzRIYzJYazZsOWVOemRoY1pkNGZaeSs1SHJ6b1BYZjIzdVFvN004WGd0OW9qTlVvK0dvN3hqL3kxdFZhOEQ2amV0UmVSV1kzVFhPZzZaU0dQb2JvOEkzb3RZdFQvUmlZKytZeGd2d2FaV2NHOGJ6UlBPZmxXZU1pbUNiNTJPRFBzL0pOYnZaSTEzMmNNenpPK2lBdjNmNzc2d2Z2WTB1ZWlaNFZkelJqdUIxZlBNKzRYdlp3NmF5dm9JOVJ1cTF5ejA0Mm85VUE4ZVI5MEE5ZHdtT1JBSHN0WTlqRERtRE1oZWYvYzBkQk92MUpacHFjUEd1bUlWWFVldCs3RlRxNFhNZjU5YkFLODc3VVZJdmRhWHowUVk5S0Y1cmgyZ0ZNeTU0M1hmMzIvUnZRS3RVYk9DbytaRitJNzVYeENmcTExeTdYaS9vYzllbVBMdDUvVDFzTnpkdWRtWnlaeWYwc1dzKzg0SGVqOXErTHQrbmYyRGZsdkxqejdkaTVpTm43bERYb0tFV2VodDlWL2dqZmNBUkZsei9qTlEydXppbTdEeXB1M0R6bkpEVU4zZ3ZCVEZLQ084Zk9DWDgyVmsvRXlHMXdMdUx6OTI2T3ZxZjVhRGI1cGswbW9XMGNvdmw3M3ZkL3J2QnhTem5QTUN2Nm5neFdvLzdsRXVxa24vYkc1MDRVM2RHT1BhdkFTY1lpOEJMcXU0RnQrMFZhcEZ0R3QybTk2aFNBNUcvcHFYWDhQSGJmMDR5aTBQZkh2NU0yUnh3MFNLMlB0N1ZGK2V0V1lEcnhNM2tjKzYvL0JxOTM3TTVzR2RmMXgrdXJJdjV0V0ZwcVcydGI5WkludFJkdXpWOG5BODRrYjhVMTMwaTNtV3FzZ09PdVFxYWxIcy9KZk1CNmxBT1dKcUE0ei9aSFpUNk1Vb3FleHE4bnhGbzRVeVdVeVJyd0FObWVqY1BjVFVIQjl5Rkh5dUpMNUhlTmFybERYeHNWbE54WG5HOEh1cUNTcmtHbDMzMTBiQjBSdUc4T2ZiajNvSGd2MlhtZFhpaElmcFVlelloNGs5V2VOTEZpeEtXTm9CNHFPM2ZUT2l0dkpmWEFHZ0dSRTcvYVFtNkd6U3ZCNjBqd0NjZUVxOFRKR1BHT3gwaThLQ2s5UUoxU2VaNmlBTmxPbVBhM054NVNXSTM5WTlTbFpXbjFtSUUydmRVMnpxNkY5amtYN0ZlY3Z3NTQ1MjZRM1FBVG1tTVFvZmNnK0l6Z00rYXNjTTFKL0ZyTW9pK0tzeFh0TUkvcTdTR25wTGEvRmNoK3c4OEJITVBDblR3aDBhMzhNUjdxdE9VS3ZldnNsRkhmMTgrTUpmcHJTaW5jbTFJS0NIMVVWUi9IbjdzdVJ6dERYWHZIUVNSRjZPY3oxSDI5U043Wnh3WFBuTGp1UHo2U3p4eXNjOUozeFk4WW1MQXN5NERTejU2RGZheUVRUG5JdGQrSEFOSC9EbnhUQnlmUWFjRDc2ZmlIcEc2OHoyd3RCUi9ibSs0WGs3bXVQN1dSUGJaeGh1R0RlK1d6aFd6RXdiaitNNjloK3MrZDhlM3ZoL0p3MFI2TGtCK1c5OHZJTHc3ZkgvcG1aSnpZUEl6cFU5aUlOOXJkMDN3Z0Uxc3FVMjhpSktnUmpzUTcwL1g3TzQ4Q3gyK3JaNVBEWE5vOE8xMHBPcitDTkVjLzBDdnFsYVBqc3NWVjZSdlo1dFJRdnd0NWRTVGd0UTJ4UU5lbjNZcTc2amVXd3o0T0JWNjYwVFRrM2xkRnRlQ001OXFZQjF4SENKcklDaWN2Zmx6cjhFNlhneTFvek5FNzhRREUvcE5KOGZVZDA0Y3ZaZmZRNlkrai9MQnRrQ3JPY1kxMlVoRlQ3Qk9ZQmJLOU84SW50OHpVUWdhVUowSm5aMlFHRWMwNXFiNytwNEE5RTQ3cm9vSUxvR2NaV1RPdzNEdjBCdlM4VDBFclZoN0ptOENVOEd4VjNCTXRDYm5YS096T1dLZmZ6VFV0MTRIemtXaXV6YlFjZjY4bjBxQXFXUDFXZU9ZVHI4dmplMkFvMS9CYk4rU2hiZFp5NWcrZjA3MW1qbVZaMFlKN3lOU2gvRXI2WDRJZzRNWkR3NXZrYkROL3cyemk2LzdiNUh3Vi9sbnZWcnZ2SloxTGN1dFd2Y1djbS9LZ3RQSjUwOTdtcnZoZUxYd053akhhNVhvZjUrV3lPeis5T0plcDNhLzRIMXFDbDlxKzBKOURkNWpWTnRuZWw0WnNiTDNwY1dxOXBwS3J0SDRjRHhOMjNzTnVSdTVsNlVjMVRXZmxsTkpPVGptK1NYSDRjR3N4amw2YVRkNlU1V0RyNTZqY2F3ZnZWbXYxdGYydmliSzVLelg5V1Q1MmR3cUxQdEFtdmRtYzZFL3ZwamozZE85ZVoxdGo2L3pyOXRYNVNDUDBTNy9Hek1WK2YvK01ZNkV2MTduUFc4NkUxM3U3eCsyWnhyTWlVa1A4azd2cmZKdnJuelY3OVRhK0d4YVZyMkc1alducXRmQVduejluTlpwTXl6cmxhNkdlZDc1bmVuQk01WFQyQVN0Z1FyTjlZclBlYzEvM2J1V0xvd3QxbThRUS8rdTk4cTZ4WHdWTk9KMkxIY05wSENIYTVSTDNyTXQ5VTVrL2txOUVLaFdET0FJbDlWZXZGU0hEdkRqVHF6c3ZBcGNRMlBlR3o1blRQSFVGdk14WlgvWDUvVXN3U3NZWnFsK1I0NXNuRE4zNUM3M1dvcFh4R3RQRTJwNFZzdjh6T2pJM2FiWXEwcU50N2I1YUtGcDJsSi92dEJCSzNrS0QvUzkxMEhyZWF3SXJ1VkVpNEcvbkVwbjBlOEFoclRqcXIwTWFsbXpjbjl6dldHaXJleXJ3UTluaUE0MUdsYU40MWNkN3Y2RzN2N2dra3RCZmQvRDNJT29tSk15ZkVxT1I1N2hPaXA5ekdkdjFwZTQ1WjFROUJJSzdJd2krbExPK3dYZkpQQmRmNGpXcVh4eTFmYmFhZ3MxekhYVnBsSVkyZElCMzQ4OTBYQ0dXZnBtM0pkZjhKNmgvNTRIVWlUWU9CN0ZmcjBmNWdDd3FIV1l2Ulo2TmhHdVA5dnFVZS95bVFYZkh4dmkySWQvcmtXT3BDVC9Oanpta0hxQW93SjczMVpUbVhBcFVLR3h5YzNBL1JoSnJrVXdGWVV2QWE3N3VwSGRxZElGdWRENXlUR1o1OGcycWRiZEhiMk5CNjFwSE5jM2p0VXlmaWhHNk1kQkZGenFNZVZhSUtTdjZzZm8zVEVqcWF6RlAwanFabWlOY1FDVldybC9EMCs1UlUzVFNEZTJMVzg1MTZFcHRDdGVIODYvcXVFczNlZkoyQnp1NkFNK0FjK05lR3A0ZjR3Yzgzd281b0NMWmRIajRYeHU4bjEyQWkzcG1SQjlNL3E5YjlPRnFJenJlWGt0c1JKTjZzS1BjamVxWjI3TmNLOTV6bk5YczhpOW0rOEpTNStjYXhWNlIzQ09WUHllUE9ORkVUdnZ2alpRbGRTUmtQQUpIQ2JzNTduYXkzd2hHclR3WEFzRFZabDRIVDJiTGFZOGhvNzB1UEplM3lTeEFVTXVDNkNsdWpnZi9jNkUrWWgyWERXcTBraW1YS1FwcndNRC9VN1g3SXFPZGMrL29zbDZMTVd4eHJXUndjZnlBcE41VjUrRTFBNmdnUW02QlovWDltaUJnN3d4OTcyRmZmUkI1ek9LYjMwWGwyanFYY2FRUi9GbWNoM2R0dHdaemx2bzB1T3UwSTFXNUtQZk1UWitqT2FMeFluWFJheUpUeVJQYzZIMlZmTGVOOHpyaG10VzV4YWZBU0hONEgzd0Y3aUc2SUYzZ1ovS3VXOW1kVjdTMEZzdnh3V2M5N1psTk9BcnQ0ek5xazVlLy9Ecm9zU1dlbXU4SGg1LzdlZzlRSnJvcVkwNDVHMnZEUjVhRGE1N0ZTdG1CSWRaM21PRkxrc0MvS2VOdHNPeHRaUnZxV0hVQkFOSmNaN0pROC9SUnQ1V0g4cVZHbWltZnVpNko5dlNRczlFUWhPTTlLZTQwUjlaUHpkckJEbjBvWmRpUlA2bXJLK1UrMHdCeGtLUEF2dzNjWkR4ZFFOWk4rc21uNVhxUE1OTWFPOTFnc2hmbFR6a0RyWVYvaWp4YWphVDV1dXBKdGU2N3UrTVBwSXJBL2JQTlEyR3JkN1pIWkxEMmh1MDgvRDlXWUVmRnV3ejZNME4xMlFlcUo1M2RqeDUrUDRvdm84Mm9aNTduL3RlNi9QUmxwUTkzNi94Y2kvQlFodVl1NC83SnZIaDJpdnc2ZEY3TDNzRERTOVJNMTYySDlnSGV0ZnZHSkVINTJXZVN4R3RPdUs5UksrUDgyMmlGUTFhdDZzVDlLUnRhZGxrRDRSUU45RjhCbmdIQk9lUVBiYXVhYXpGMFFUWGZXRGEwQS94WitQeUxKeWJmSHRNZjJUdmRYUmgyclkvTXNENXY4RjR6OVJiR3pTTlk2K0RxSzlCcnVGMUNreHRUN21rcFQ1S3picE12RlRlZTFKMzQxaWdjUUNhQ3Y4K3puTjlMK2I2UGhITlQ5RFhKUG9JSFZmOXV2UTZBY0Y1TlBkdWpMd05PdFJydVRmcHZRak16NmhtN1JaOWhjZmNQM3JPS0tnbXpyVG81VGJHbzkvb1c1YzVCSGdkUTI3ajlKbmZreEU1eEsrQzA0ZDVuQVpNeTFycGwvZWF5RHpvU2h1S2VzS1dkV3R6ZmZKckxaUGtRZjNzVC90R3N0L1poZDkwOUtaR0dkVnNsanpwTERKUFZ0Q1hiZGkzYk42amJsa0xxa3JXSkhkdGViWkhiME01OUdKYzQ1NC9WUDhZVm5peXplNGF0Qm1JNyszUkIwM1dZT3RZeHBiNk1rWGNNMXZheEpleDBia09XaGFkeVRLSWUvdUE4c1M5Vk43NGNhL1Q0bXhmZVZJUHI5azZqQWg0aDM3a1BpeWs2RXRKajU3OGQwbXIwak9WdlVjMEYrajZXaFFhQnNNSDU3Q051V29DK2F6VDdRTnFBYm0rcjlBODk1QSsyUC9LKzJaY3ZzbDVLWEo4OGJLV2VtcWJUd1JMdjZ6emRyblpNMHIrSnEyZ1F1dThjUjgzNTQreFh0L1JpeGNIRDhlNjJZbGgxUTg4VnQzdm9JTm5LdWxkYkdHVDU5Z1c2OTBVRjlITTErNTB5OXZ2TVI1M2N1aDM5STdYMGRaYy8vNktHMEl4SmFmYkhvUDhPaXh4azZtT1R4Z1NMbnV1ZmNIajVPN0d6Z1huaDBoMFN4RHp6R096Mml3d3ovZDlIOHNjYkVtdjRUVlZjcS9wL0x2eFBWZm92SHlvaTU0cGhuNGNmU2xtcHh5T2VETzUxalpmeVJxdE53Z205cjQyeU1veEhkYkRqNWhXRVdEUXBGNWlTOUhlK2N5YUwrclF4dk9HQmRPU0wzVGRMN1hSYzIwaXRtNzQ3dzRjaFB0eE5OZlRwN2o4djBlenEzbWNmL2NrOFVSMDVJdzZqYWhmcWIzMEdQOUF2b2VCYTdqNzh3azJZOWg2MG5udDEvU2pBZ25tVGJ1Z0x3dTJlV0I1VU1xMHNjRFg3dmZzNGZmczRmZnM0ZmZzNGZmczRmZnM0ZmZzNGZmczRXK2JQYURFK1lEL0txL2pDVnkvSER1YWF4THVlYTFFemxQcTZDd2I5Q3Q1alV2Q05TWHhDclFkOU8wRDg2VWEvZDdLZmRyUDlWdHozRDNEbGd5V0ZQK1NhN3hTM05HSllFdU55RDgxeGdneWYrbkhuK2REUGZuMmVQemd6alBSM2pXN1RYS2psbnpncGoyRWoreTlKdnFwQXR5ekdqOGVtRTFCaitZeHZia1VOTnJWbW43Z3pka0MrVHR1djVhOG5ZZ0d4Z25PVEFmNGtFeXJIN1F4R3U5VjJrc2plOXdFSDhXRFowWUM0UUNTK29ycHBWN1YrelB3VjkvQnorcHFxVVpjelJiekdvajl0UnlPUi9xaE5yOFd6dmVrT24yRkcvNnE3TzlXcCtXQ2ZiOFo0V1R6OVc0eFIxbXdQai9oR3N4cWNOaEVxenIwVjNMZW0rSjg4WXYrUjIxZCt3L1R3aDJpekRHTmZndHZVdVJMYUQzZHJKZWVHbVdzUGh1cHl0cFJld25qd2VmWVdDdjN2Vm5oSE01Tm1kY05QS3ZYQnJrYXJrK08zcXFYZUIwRGVFMytTdDdnV2orUWxPNVlPdSs5ZTNtY0d1RmNyS28zMUZCN3RrYUR2K28rVi82dWxYZG8yWDl6eU9zTGMzNkJNM2t3anlaTFQxVldqbmtpZlVkcnV2VE1YaGIwbjRVSjBiMUpiVk9IK2pEUHBUdEc2RytNYSsxZnFvMWh6K1M5QTV6NWkzUG55dGU4MEFLQnVubldQZGlXZ2VOeDl0b1Azb0I3SEFsYk14VnovdkJiOXJ5ZlpHSHZRak00OXpwblBmbHZLMW53TjRqMkFtU0l1OVJEdGZ4elUwc2RpKzVyUGhkaW5OeHN1M3pyQ0s5Ly9OLy8rajkvYk56NDdZLy8vc1AvR2V6LzNMLzlQSzc4dCtJZi84cmN0ODNoWnhML2E3WDkzei9mZ3RWK3Rka2YzQTMrVmVyRzBSLy85VWZnSHR3Ly92dVA4VXc0OUdQbDVLSkNqM0NrS2lmWEJOeEJBckZwTTBuY0xNekdjWFFjZCt4elB5YTZsYU9CTHVLWTdLRml2bTBRclFsU2x5OTN1RFlPb1JjSCt4VHZzZTR4dUZ3bjViNzh3WkZRTW80UG9oMmpWV0JHZTBkRktYbHY3ak1PN2RQNGZaU04zNTlmYzQwOTBCODBkcjVVYUwzNGFUZnYzL3BwdDZ3cmZ0cUJiZ3JzTXpWSXZRNDY0VDExLy9YYlhQdVM3VTFiVWdUSERJNSt6UGNkQlBBUXdkOHBNS24zQjlYNkJKOGROY3BtaFFZTC9UMTRsWXpCa3dseUFXUG5DOFgzbU9PWVJmZWdyNTVGUDFiMk43L3ZhWnZ6NjV3TzJ0dlc2QXZPdy9GN3VxWDNsRE5iNmtIZE1lYzBMMkh1bm12M01wMDB3S293alp2UVUrUVU1aEdXOWtMbXE0V2UybmdtLytWTHZXU0JuL0hMbHRmSktYR2R3Q00zejdmeTV3ZDhxV0xkM3o1ekt0NkRjQ2V2cnp1OStQbWQrQ2tzM1kxKzlDSTVCTzJDZnBkcFhDVFgvUHJpTTdNNVlldlBYZEpCSW40enVkNmFwUXUyS1JZYU9sVFBkVFFvZlFiMlBUaTlvUHh6U1JOVDJmdHFHRTd5ZUtSdkhWTU1pM01GUEVpVEtaSTE5SzdQYlNtTVBITlFPcmR2K2tTVjF5K2JkWkkxbStaMWZ5bnZydVJrcU9YNGN4WExtMnBTRFpUcHJMaE9ybnRUOE5CcHJoV0RaeEtPN1FjNzEwWENPYmNXMGI1Q3dtSVVxUTlCWTVpY2d6ZXhSL0tjZkdkOEx1VjZOTytlMU1VL1l6T3ZqUmRIWDhBM21ENEhuL2NzeDNXelJmemxjaDRaNWY5UXo5M1gyMW9iYTV4ekVXKzZJVXFncnlnRmlXdnRJcWVmNisvY3JJSG1KdkUyOTJMbitHMGxiNE9oY2ZLejdYRXNCYnVnMy8zNWJUaEpYUFByRWVvREN5V3VaWFRIRW9uVnJxbUorQnp6MDk3YXNaekk2L2N5MS9RUE5MY1U4T2NCVHJTa25OeVpTTzRGOE1CeHJ0VTlPSDJkUCt0ZTIvV3Y3bm5YTmZWSWxpSE9NZzA1OWg2RnBoQy9EcGkvOFdLNVdLTTVnaHFWNWQ1MDNlUnJBM0E1K1BjNDl0L3VTeWxFSjgzZk1QMjRLSEZpVk9ndGJiU2pSK3M2eCt5dWlmZHlQci9ldXliVjlESzFnMnNaR2NXZlJOVG42bmp6UFFjNk9YZUpscEhvcTJSZWZmdTFVVkxXVUxxNTNuWEsyVXFjK091WGtSb0t3VkRPdnEyK0hoMHBFc2J4L3NsUHdiZmozWlBFUTREemdlSDZhQk50NzUyOVFlQXBNSmFNS0lqUmZ0elJkMDRxMG5tbkVka2RRL1RqeGRHMjVOM1l4T3ZOZ1o0aFBvL0dzYmdlZFhCOFJkbll4R2ZxcmR5dnVsYmhjcjB2clhKaXlPL2x5TDR4WDhDeHhyYlFQbmdoT1ZvanZ6MDF5aGFFMDhieG0xRUcvWSt5Ymx0NEkrNWU3K2tHdmJRYi9NSEgrSTNmNENWNktoS0lqbHJoRjBIMFVhTWtNQmVFdDBnMDd3cHU5eXozblJPb1R3dm9kL294T25rZERhN25wd1F2VGZvVjNTaVFVTW84dHdwdEtaS25WZWpLRnZwa3M3d1B2YlNwYnpxdTE3ejQzR1hjZUtoRjFGNTJWNCtpc1I5Skl6NGwwV0YrYVZ6YlZtZzB5akpjcTEvMmY2RTRidEIrdUlWVDViUzUrTHh0QTNVczh5MWY0WnIyUkdZMEF6Rnl6ZlBPbHhEc1k2Wnh5TDhQZUQ5V2VsWVNUOGd4K1ArQXQ0Z0VXaWxtYjgzMFExeHIrdHRiNXUvMWxtbnRtVmNaSjNJL1BaUUFsaFZtNnB4SEcrdnJFZys4TmEwTmQ5NEdIWEVjUUlJeUtmcEhvTE9hend4ZE0waUlyeGg0azRWMDNVTmZoOGROUSsweGUxck9wZTYrQXIvRWVkd1Z1ajErQjUyWVI5OEQxaUsrZDRKcmRodG9zOTdDd3lEQVVUTU5LY0FuWkpNdjQ3VFhSd3Q5YkNDaTNYN3hzK05pb0N4bS9hZWxZU29WZkhHbUE1WDNDbmVVSzBFOVNIcnAyd3p1OHk3b241YSs5TFhVTzdNbEpjRzVNTkY5ck9rdFh1dzNmVDVJSDRKZnY2VWZaam1ocDBacnUwWUgvRXBYYmI1ZGVoYk11RUJuMGx2SjJTU1YwV0o5WXZ6N2NLUnFvaTBkSXJibXFHOFE4d2FDT0ZGM3YvME4yc04zazlEZVdaVjdVUFE1Z3JiZGRDYTZvRStIOW9keDFBdkgxazRlSXhwM1ZzdWptUXFKbFlubG42ZnJ2OGJaMTdXVzNzY2NjRGxuUzQ0TlNweWhmSFROTHU4YkNQY25uemNxazR6bUFwRy9laUk2bnFvUk9iRWllc05wSFg0bkd3MlVnMjN0d0s5c1VxMExkYUZCdURoUEhvS2hhOTM3dk5INzVucWhmUC9UZkZxNlEwUHdDZGVGMUdMOCtpSjUwanVPOWFTT1V2WndGamZBeVl5R2l1aFlXcmRPZnlVd3ozRG1PT1k1SHNkaUdLajYxckVtVzAzczB0cndLNncvYS8zODV5ajl1clJtKysxWVBMeE5YNzYranhUaHI5ZDU5ZHJ5WXlTd0dyQnVOa2JYeEpmUnkrUlV5UVc1TlVlekRGb3ZrSmpvcXIwT25ZSEFXY2JuTlhUdSs0N3ZQMzRPM0Z5c3pnOFV4NzYxYlVYWnFCK3VYeUdIUkpIYm1TeGZoLzZPNUtZaVBydTJmdnE4OVdiVnVIWFBWSjQ0SFZqcG54Ny9SbXBYOVBCMVYweXZPc3JHZmJuam1PZ25uWFVjUUZ0a09ObVBocnBJY3V0Nkxzb2trOWZqL3ZOVEFOZDRscnpweCtPbG1RME8zNURvTVUxUVp4Z2NyRm5SbjcvcFp5aUZrVE9FYTlaNHREbGhZSjZGYjZ2bjAraGxzbnhkUGY4MTZyZmt2dVY1VDk1RGUvZmpYZ0k2ellCMW9mNXA1SHlKaVErdnMzUE04OXBQVDB2WHJOUDdRb3RwcXpnNVNMODkvOFBqWk10N2xNL2o2dkViRFovanJkbVJJdUIxNDZmTGpSWHRENi92WC9kam5PdXZCd2VUNVBzL1gvdlBQODFVK090N2VqcVd6dS9aZnZlV0dUMnQ3KzhxZUhoRVQycFE3K25WWHYrY2VYOGEzOGhNanZvOHE0T2NYOGhwTkdiOGE4Q2paaVozWE12WTB0Ly9kQ3c0cDYyRjJKT25ncTRzUlAzSFRFQ09KVVFEaXNPV2thai9XQWpvWmJGR0MwdFFYcVlDbWkvRTN0aEFWQSttVGpNN3o2bk8rN2NadmQ0YURXZUwzcmR4Y2YzNVFvaSt6NlBlWWk0Y2xQbUs1bVRTSUxFN21sQlZZNUpjaFdsNHRkay9JM0ZTdVNlSTdxVWZQMzBaS2QyeXp2R3NXOVNOZkExWm85bmRrTy9VQUZjandOcmg2b2tLVFMyeUxtQnVOTjErR05NR3VyVUxxSjBQL25EYVRsTzMrRHZJSzN6R0ExQ1pUaVhSaHgycEtNUm5EOFhJN0NpV1plZVJlVXQyMzFlNUtkYXBpZWRCTTIxWmNqL3U5Q1VyN3dYOERjNGhmakxkcGt0dDRiZFp1Y2VXengxaTFHbktmNGQ2ZWZhcHVyZ1JUOVJSMGQ0aCtjblVrODQ3dTFPaHQ1eWZ3L0tBNERNV2oraVpEWEtzUnlRZlBUVjZmNXZKb1QrVXdRTzlyRDFhOURhaGYwOCtPK09zcytjQWZwNGVZRXg2eEIraGZNK1hpSnhmT0hjTlhmTnBUM1VjOEQzS2RTMXJPZjM0M3B0UFMxODloOUJyTmJ0cndnZVdNOFpYeUgyR1RPSGVNNnJVT0JqUGF1NXpYMWd1WXZDOStwU2VISGYvVTY5ak1IM1RGdHB5eFJyeTR4N01vOGc4THp4NnFnRytvVzh6SHROVGVsNkZGODE5bkYrSHp2bm9OZGplT2kwRHFIRk93Ri9OT1NORDQ0aGpremU4NzlQVnlOK08wNE5vemt2bHRDblpQc0M1KzVYMkJlTlJheUw0bDVubnpMR0NyVk9oYmR4VWE2OTBaclRWaU9EL3R0Q0pEams5MngzejVmSWw3alVkR2ZaQjlYT2tIQnhWeVlvY1pyME1MRzMzTzBmNGRXZC9ydlBRZk1haDUxcUV3RkYxZGs0SHBRVnZ0WWlCRkxjSHp3NC9IeHZxajd4UFhLRnYzcXAvL1BvcFBEdm5SMVhqMjMyRGo4Wm1nT0F6emRadEVwamlDdGFwWkpONUdYZ1RUUml2T1Q4cjYvb2FmdnA4SHNQNTlad0NWM3lWWXp0U3g4Sm5vQjdXZXhaZDVrK1R0SzcvNFpxaTZNMjN5Mi96OVd0RGo2bHprM1ZmNzFzdDc1dndmejVRV3pGZUVjOVpaeHdoTXRkVnUxR1FGam5WUWxRbUpTMVBlTTA1OU9KQUJOKzdvUkU2MUU5eXR0RFJHTEFBK3BiZ2ZJMW92REFVOHV6ZzcvajNvdDVmd0RXczYyMFYxeHhNQ041Y1JUK013U0pCeUZESDgrWFZtaUw5MlFuNy9SNzZYMnh1bXZOTml1L0ZleUpTNzR0MXF4bEJ0WmREMlNlSjFlS1I2STNSMTJTcWxtcnp2N1NIOUR5YXpCV3ZZaHFwdVlkYVJISTJWT0pPdWFZZWFaMEo0WEhPaWpPT2VVZDRrdDNFSjRQTzlveHNURFJyRTBjQ1RNdU80bFgyTm1BZHIvWFZXejJQbCtkMnorTUNTL3Y0OHd6eVlzbXh0QlM0ZVMxamJOVU1rK0JrdUdzVC9NYkJzYlNOWTA0aDNyRDZpbW9XNS9zUC9DL2k2Y0ZYbFRRWXJubC8vdzN4SE5RRlR3THRwNHg0QVN6MnpKc3BVTDh5SE5EV3RqUkJBNzBlWlIrWUtBT2VSbDNmaFBSdkU2OHpMWHhxVjVjemhVWmNqU2FlNTA5akV6QzhxUmNqd2JFbWg0S3p0emdVM0JDUitKb09KMTlHUXlNTkt2aDBEZmtmMS9sandhdmdQR21JenRGb3FPL2U0c1hTVjFIWkk1TGlTWEpjVDEzK2FFMldrMFd3YTdObkpuUDc5VUdjeGF0N2pkZUZDeGdud0c5L3FlRkFGVm8zSzhZMTFpTEF4aEY5cGVJOGVGbWNKZ09SekRkZUJpZERXbittVjNvR0g2Nk14T0ZYWlo5WWFNOW1sWCthZ2poRWlsakMxTi8yb1NONCtpblJ1L3FnVmhsNkFlMnZ0RGpUZUh5bW5mdnhCQmszbjJJYVcyMW1PNmsrbjdTTGxlU2MycHFwa056ek9IdlFHZlpydEtCdVk0bWF6NFZlL0dTeWVqcFBaay9MR2VqdmNWN0tRNTM0TE16a05EQzdDZlg1NVd2YW40NkpUamhHUTIyUTg2M2ExR3lUZnp3ZW9jRHNQM0VjcE9lem5qNkpaSyt5ZTFpYUo0ZjEvRTA1ZFV4bjkvYjhtVGtjbllHVTluZjB2eWI5VS9halloN1hySTdzclowS0RsZytSeTcwT2g3Ukh5UytMb0Q5emErN2ZDVTlPNllEZE12UFlEZG0yTDcrOHhhdlk2YW55bVlzWkYwWGZJelgyYVgySmZrN2Y0TVM0R1RpOVkvaktiNzIvZnJtTXU5YmUxQTdBaWFZOXNtcDc5d1FKWjZLY0J5RW54dWtYOHo4Nno3YU04eDlCQ280Z1ZVZU5BMTBVQnYxRlQrblZYWkhqNHpVMnNwNzBZdklQYTBqaDMvUHZneDgrQXBNS3ZXK1ozaTI3anZ4UGI1Zkd6WFZFZlBNS0dIMTllUlRXbVB0ZGJlcWN1bEZvVFVRdStaNVgrZzZNbzhTZk41UzdUQnVyems4TjVaZzVrTnZWV2htVWM0RTFYanJIa2NxaWgyQzBTZWVpaXZTNnh5djVPOWVmTzVXYU5BeFhhbU04K1RMQWt0bWVPVGQzZjVmNDE1UXpvZHRpYm5LLzQ3ckw4Q00rSmJHQTY0djFxNmw0VnJ3NkcvVzlmZ0JHcjlLR01YVmYwS3Y4MkYrS1dWZk1yb2VjWjNtRDlIS1U2UE03UmY0VkkvTXp4TEh4UFZXTGQ2TjVVejVtaDZweHRISjh4N2dGT0dZQXZoTE11c3hZQzZWMXl6UUMvMEttUFoydlpYSlErcVNpM2x5eTdWdFJBUTNyaFQrK01NSmNFeW1FWHFaQ1doQmVremxuNDFGV1VhRFpUSWF3Tnkzamh0ZjJqLzI3R3AvNEZpTTg5UmpNZWZENTZZTytFOVhWVkl5VS83UHd5TDYyV1NKa0RiaGVOU3J3TlIvT3RhVTRyS0JFM2RpK2x1d2w5WGx4MnZCRFhtT1pnazNJK0k0OEtPTWw5bHV4K0wrTUk2KzlpNXhOSytycjM5VzRtalVBcVBhY3M4clhteWNQQ2xLZUM5Q3VEOUZiVE9mY056SDlqMTNXZlpNNVF2T0p4WlpxM3BTbk14SC8vQStBbDRyb1JBTW42R1hERGpYSWIrK3dtT0ExMVZIaXh3Vk9IZWhONXpVZTVMMm4vRzZQQWNtU3Q4K2dST2tuK2RQV0g5aTkvbDdPam1PRk9IbmE1OWhYZVhnZGJXdVdWdEU1Nm5sdXZvT1ducWN4NmZYQ1JJMnc2RnpMQTZuK2dITTlCWFdOYURjcUVVclBPcms5SkQrUXNaanpWcmVxNHA2ak9hU241MFRFd3dHbVpOSXFJdjNKQkwxSDlPRi9tSWdmVzRKQjhWRVBjMmd1ZVVVQlhOTDFKV3BxQ2xJS2VQZDduTjJTMnNtajUvZWNFMnZweW1HRUgyZnIwNzU5UmVpcnMyRjdnODA2STJOeFJQanhRQm5QT2cvZ2RZQXpKRkFuMVE4T21vVUU1d0tpVXZrbmsvL1UzcFVvTmZVY3UyQWZ6NjNIL0pZRHVzQitzREdrYXR0OWxDUEs1bzZUWit6U1RhcHc4NnpXZWZ0dVZpMTlscmxjK0hxTytENGp5Mm9FVnZrRzlQVDM0VU55TGxDMDd0OWdISXRjYjlmVUlvVG4rQ3VaYTRVblZDTVV0ZDB1by9SSk5kL3VoYjBPM2NPYUFsUmpxc3E3cHdPMVYxZkZaZ2dpazBBbkZESjE1TGpkSGhTTnlINEpNQm1NUy9teExGOFhETkU0NVVzanhRMG0rWGNXSXJSTFR5Ylg1djRaSkMxaU4vbnZBZE5rQTNLaU82NUZubG1UMko2WWs0Y2dVK29iVHBDN2l0UituNUVnOHpGWjNiQmwrVXhoVTlCSDdUdmw0SGFPMzRLNzFUcGIxdkMvd0Vtd2xHVlBiNW5qK2hOSVB6NVpvWGZLTDNmREF2QjhXQ0RyTXlkTFd1OVFKM0MrTjQ1TGdQV1dqSWE2RnZiN0JKY25ob0pwVmx3SXorVUpoN1N0ZjI1QnZmdStVQS8yODZXU0gzeDBUNWNiVi8zQTNYTlJlNlo2emlTdXJqUURTVjh4RjZDejlzY3N3cThVOEM1bkhKczYyM05lVksvOVAzUVZaWHNsZFl4VEN2dmRmWWNhNnZuMHU4S0xjMzFqZGhhN3VkeitGKytYNUQzbXFEdkZlT2F0K2hKM1hvR0xOZlZVbVZyVzVNdHpYbTVmdTU2cWEzczVjZ01RejhOS2Q5TFAvckRTQTZHQnVqOHZjNzh1bnQ4eUhYeXpTZUlVL3o4bE9NbVozUVBjNWlrZS9qeW5JUEdmMjVZVCtUZVVtN2FobHp2KzF4WWFwM3ltdFJTK2V1UGZ2a1o1SHVvZjJkV09UeC9IZlZMOXlydlY0OWpYa3RxdmZ3eFBDMnJYL1BjK3o2N2hVdTZtTjBBaGl6SG1PWG5LOUdOd3ovcjN1VnQzM20rQjA4eW90Y1ovdjQ1aHc5OHowYjRQcVVCdmE2L2dlK3I4cytlOU40YlBYT1llM0I0VXY0NWN6OGZiMHFjbFlwbi9id3ByMFA0ekR2NGpQbnp3L2ZxT2Z3K2U5NW9VdkVlV3VyRDgrQ2ZOWWZUMjJuWGUvaENpNDZMQ3hMME15QXVBQThRTUx2M2NkNE1WK2k4N0F2TzRKMjhoK0pCR05ZcngvYTBlTGE1THdWOXZ2QTdUenF2RjFlLzUvZEo4ZjIreisrY2N6ZzNVUzVqMWNVNktQVG5HdWlhNUgyeU9kUHVjRG1NSnRQRW85ZU1tUDV1MGUrL2pndjFHT01jbTc5K1NJNDNVRTQ0cG9CV0UraTBhK3RiK0tncmI1bTR5M0RxQlhlSzlwdElma1Q3dENxU0hFdnJCbW9JdWhpMHp1ZjZKVHB3STBEejFYcE9Sb01jMi9wYXdkT1A4cDR3MFZHSThGbEJjanJVSFpGZVplNVJNdTdMR1ZtVGVtcGIraFo2bWtRakNMLzNUNEtQLyt4Y1F3OTlWVm01NW5sWHI4dC9pOXVpbkd4VDIzbHFCRG9LOUR2UVBnbkRUUlZha0lDdHF0bGYzUHZoUFZUNGdzRTlBMzRhNEtQZVRDUVVIdTExMk1RNnZjNzJPSUU4TjdhMDFMYnVZMndxNTk5Mzd1dWNuRDFjWGh0c1BlSzdDRGxuY3d3Z1NnSlRxTzBKMXN4KzJldkkrVlNqNTh6Rjk0ZjBQRmtPMm5adHp0bmZwWEpZZUJ4ZFlkQjVEQ0RNZlNodmw1MGZsUjVUTkQ2blRwM2ZmY1AxZHoxallWNmdPRmFnMUtFZW5MUUhHOU05eDJuZjhmMnpZajVicjhYTzgwV2ZsdE9aUEhMTTg2SFlYNHNTL3dLMDJjQURVNXpsbWtETGVpK0hOdjRmcmhUVmFPbC8zQ2VrcWUvS1I2NGRtTkc2WHFmOUExNFk5YnJOWEE0RjlXM05aeFhJZlpnMmk0bTEzZ2R0WW1KSE83bXFrdndDekcvcXEySG9NYThYYnIrRFhySDV0SFJNSllWK3lFb0diZGtjNTY0cWtqT1R1dzZjVTE4aHh5eHpCVStsL2pQajBPSDhnZkFQSWM5TnlObmVrMGhmNW1zRGp5Rlp4SHYxZC96NEhUOSt4NDltOGVPM0wzU2RMelMzMzJzOFd5NTFvMXQ0dmJTWlc5L3llb3dkUzR0SVQwWSsySmFjTVMwQW4vdWQwK2Y5SGZQZWUrcFl6ZzV3d2pWN0JjZDkwR0c5cVA5by9rZTBCbFk0QmplNzk3WHJlR2lFcm9TU2VjZXA4V0Q3d1BtbWNOZGV5WHZYZ3Z6MnF1N0ZPU3l1bldaQzlNM285NzVORjZKQzlCNFZZVlRHd0xLYWluQXVMQjFmTi9FNmZ0N1h4dGNpSGwvb3lUYkZrNmN1OHJtRFBaTzNPTTdYbm05cWtOcW1RVGtiZWEyYk9CWjhEenFMZ1pvWDVyWmVqSFo0UDRFblJtWHVqcS9WamU1clJERHVoeEY1ajEzUDdMV2h2OUhDQ28zQ2gvbEFOOUxyb0gzdTVyeHpxdVhZei9IRG9MTUt6NWhlaTlWUGp0a0ZiM1NuenpBT25BL3RmVnd6ZURvNXBvSDhQdWVKVHJqOXNXMUcrK0FCM1BWOHJ0bXl6cDRXMm9rbDdkV0Yyc3NDTlVnZFM1ZHp2T3BqUEY3WGdZbnF2RjJ2dFJLR0tKcFNqR0xacXhjMDB0Y0IwVk5oYzNMQzZZeS9Bcy9BbGxEbVM0N28xZWxJNXJxZjRKRWNlOUlaZkF5ZC90Ty95NGMyZGkwdHc3bXJMUUdYRDliZjFHcXJlMGp1MVlMNU9jYkt5bE9Sek9QRThwcWdNMTB5UFc4WCtzcFJmWDVEWXRFdGZicEg0d2FhOTB4VUpRc1VYYlFsUGZJN2VoeVk1OVpyYm43ckd1U2VkVnp3eklSekdMeHhpY2MzdDlZS1RkcWEzb216OCtJb2M5VzYvbDNoaCs2QTVyWUlhLzFSdVJMUloyKzVycFQ4NzY3OHpnbm5zNFR4VHJ5NEp6RGRFczU3aE9qM015OHZLNzltM1gzRGVXWEhWYU4zcW12SzRuZ0hlcWJFYzZkdTd6NVN3empIUUg5R3h4alhoVlcreFRmT3J4MCtnN3pZenpuWFZiMSt4aGxsZkcyNi95czBVWEplTjJDMzNtWmt2dmJaODZxK2Z2elAwaVR4UHExRFZwNHpORjhmRi9PTmNpODRyL25JT3NDNWNabmJUM0pMSTd0Zit4RjlaVytqQzdaNTN0ZjFnbXZ6MExhWVN2NzdEYU01OVNQSXp6WGlZNHNTbS9SOWlIOWFqRUpIalJMSDBqUE9PeVcvRjV5ZklQaU9RTnlsR01odks4YTFCWitJbzZlZW9WNmdlVHh3TmZBOXJvbWo3NHlYUmZSZks4N0pGdDZqOWdZbGpucU9uQUhoM3FOR2ZuKzNmVWdEczd2MlZMU2VTaUdPbzlYYzJmS01NUXdBbzFQZjUvSFZLS25tOHJmczhZQU91eTU2SmtwcisyUFgzL25GazdwWmdIUGdEVDhQTG1uSWNyNWJSWjh3NTEwMzhEMmwyTGlJZUdXVzkrQzRuM003OW0ra2J4SVNid29jWStnWkpFV0NVK2V0ek9VS3J0a1ZKdG5vOVlIK3ArK2UxQlg4dUxmMzFCb3MrZTE0eFB1b2NmMm80T2pIaDcwbktldmNONC93UjBQUVBjdHhiSFhycFUzL3BvM25mdnQrNDMwUG9JZGN1MTdMNVpQWHBwanpMMDM4djF0NmVUZjEwQ1YrWjFKVXE3ZGE3U0Z4NllkTisvUVA3TnRTMzdyOXJaajV5Sms3cVd1TTFEYTdHZTFaTHR3RzYrQjZIK0k4M1ZqNHNaTGdtSko3dXMzNCtnYnZKU2Z5WXVLaEJqNE4zTmxadjdkSUxXQkxZZWpGZFhYMHgycWNsajJyQWlmMnlHZlNaQmJTaWpOWHV1OTFQYnZydm5JNTV3RWNjQ0IxSXdjNG1NYlJIeHIwMzFybWdCY0MwZTV4VkNRNGxuWWcyUGRGOHNEN25qcW1zbjVyZW85VTdlaEo1OGl1NVA3Q05iTTZ6bWI3ejBsbWNmT0hQOU1jcC9PdGVXeHQ0VHZkYUxZbFFON3FkOUFCeDZhcTE5WE10UTRYYS9TMUlpNlRaei9kZms2dnFjNG5tR2dUSjQ0YVZmTks2MzJMYitrWDU5ZWxYajhoanZjNGh3UjlxdUdFemdkNkNYQ2hPekwrSGx6dlF4ZjlqUlo1bTBvdEt0NUxqWGoyRFpUcGJDYlBDaSsvKy91aCtXeFkzdHVXTHFDaEZub2JuZlN1SStpN3RZNHp0Yk9haXZPS3F5UGc4ekJkaWVDeXI3NlNCZjZNQW53NTBWSUE3a2J1cFFiYXRVcmlkWXp0cGEvbm5UblNsdWplaHNmQVBBTVdzWXlseGJVVVNyMWhSUHpIeW1zQStCREFTK25MbXJQSy9lQ1lYZ25WRFR2QnRjaHNyZkJvcERyZmZBOVJYZ3pXQmFjbFB5K0pueEgwSDRjRzlIN3JNQUx0ZTZwdGE2d0NtL3hMMWd2RG4rZGVUcUhvbVVvQ3VGR1QzQVB1TXl4SnZ3eTBQdkg5WFJOdDZuTTJVcFdWMTBHc24xRmFRK1A2T20zaFV0MmN0MW51cFFTY0ErQTZrRmhjZHo1ZTZUUHBtZjMwd0xQcWFHK0lUNUV6eUxWY2RnM093NDg5RjBranZISFRHRHBtRjNDdHBQYm5mRWlaWDMyL1czaHF6L0ErNFY5L2lVZk85em5wMjBwSUdLa2E0RmxIUTNUeXBLZjZ2VHlBWGpEdFFlR2M1N1IwVGZ2Q3U3aDBqeWcrSHFWK2pKSkFQWGRITHdOY2Y2OEM5dGs0WCtYU3VTSWVucXhaOTk2OWgrdCttNTF1ZlQrU2gxR3RVY2h2cDdYcmtQcFdhQkU3VXpoOVJYYW1rQmlvOHIxMlRpT3dlYnlvMU9acG85SFRYdHVXNUVlMnBYK2tWMVhMdWVaeXhVSlRjZ05hR2ljLzdtMzhXRGw0NEdzOVdib204V1hDc1JqV1ZHeFEzZzdWcEo4VjF5SThKL2padXlkMUtZYmthZU9uK1puR25Yc04xckVpcDU1a2lMYUVVcC9vY1FJK3p6V2RuWjJXM29QY1c0djU4eHFSZytQMlRJN2VobmlkR0x5dk1zWHppNUZ0ZG5kZURGcEZGSk1UWmN5SHBnN2JNNks0aEVBS0k0cExvQnFWUk51VFlmYzlxWnVCM21pTTFvRFQ3cUFReDk1QVJmZ3o0WE91MGRsYytKN0ttYXYyUkRnWGliZk9DODZmdllFT21EcFdueldQNmVUNzB0aE9kRVpodGkrZWd1RzZaVXdmbkNidmRYTXFjZWV0T1QzTk9nMklzaytuUEVhN2NHenRnbGVGL1J0bUZ6L0dMN3ZnTlNyL3JKYS8zckt1WmJsVjY5NEM0K0p3bXJKOERCMVQzaTJPVjJpb2diZXRFU3Q3WDFyc1J3cEtYS2w3REdyM1N6VmZ0S2cvbmxma1BVYTFmYWJSbW5nZmpHcXZLU012UGlSZUowZ2VqcWRwZmE4Snp4Q3d2YVVjOWRJald5Wm41RXFPUGVscjRsaGg2Rm55M3BsMTN6MUpPRTRsNWVDWTU1Y21PTlFMSFlhc1dpUDJjamIzdEMxck1kelZWOTVhL1lzNW5ublBwM2I5MXpoZC8vbmFENzNwVEhUenYwSDdRK20vMHk1b3BKakM0R0FXbnJlN2grMlpCbk5pMG9PODAzdXJxcmVMbkxldTFzNnErQnFVUjQzem1xclh3RnFzd1BkVitvKzN3ckplODZnQjB6YzJ4ZER2aStEVlZURnpyL2ljMXpwQm5ocGxRVjlrZS9KZzM4Um1FRTNKRnZQVm96OWNjeDRxd2RZMXp4SGh4VWViUE85VjlhTlA1cThrSDgzOVZ3RkgrRnFKcVZYcGU0Qk9JUE9PK3JTZVg0Mm4xVjA5djl6VHFwamQ0TGlKcUIrM2ZuSk15SmxML2xjVUk0VFhIbkRaNitJbVBUTk9iN00yL2cyMjhDQ3ZoWGR2Q0h5N3RscEpMK3p2THZRdlhqeTFKem9EMEJTUkhDUVBSNFBDbHlxUXdpUHdBNGp2UVlQNWxyTnpRTHRWM2xpU0lYclc4Mk13MDJvTjd2NzYrMnBHLzRKTFFmVmhRWHNINTFUOW01NEFCSTg4MkIzdHplUkJuNzFaWCtKNlBYTzloQUk3RXdhV252TituVmpaZVVPVVZzOWRXL1JxMVJEbnJpMnhWdklXUENtZ0w2aHZIVlAvQ1hsdlg1NEhhdS9rUS8valJMeldUUEx2UlNmWUJhcStKYm9kdmJSbXo2bTJHZTNyTUh2TnowSjloK3ZQbHV0cDdoWXpDNzQvZHNLeHo1bkpLOGNNd3VhZUxnL0hZMUsvQXpUTHNmZnZiWDJpQ0plQzErWXQ0bWloOTh0cDluSGFPNzJrbVU5bUhtLzNqcW1zUzdvM0VxNTltbm5wdFZuVE9LNDdFbXFyV2Jpd0xXM2psSEM5TjcyK0lsdEN1eUF1NjFWWDQ1RmI4VGdBMDFZL1MvK0ZQT1VXTlEzTkI2dTF3bHZ6bHB0cVdIK0tmeFYvNUI0dlloUno4d0xCVmFQVTZZc24yOUlFd01ud0drZXFMdm9kNCtnQlA0Yk5UVTZOZUdwNGY4eFV0SWUvcFhOQTVoRkVlaXRNM3p6ZlozdmlQM1RRNXV2cGNiNVdkS01PbTlNZUs5R29MdndnZDZObTV0WUk5NXJuU3ZkMTBhUDdtdXBEY3E3ZC96MDVSeXArVDU0eEttTG4vZGNhb1I4SFVWMjlVb1gzZ1AyOE9CLzlqcTRaelgzaFFJOTVydll5SHp5R0N3d2Q3WEhsdmI1eHJMemJFam9GQTRpREU2K2paMHpmTnBEQ1haVmVNT1VpclhrZEdOTHZqQkx3MzZuUk9LdGFqM3djYTE0YmxXTDVybGFmaE5RT1JMc0lkQXMrcmUzUkFnZDVhKzU3Qy91b2cwWW42MnRkYWRlcGc2c1k4aWplVEs2UDJwTGpZL0E2OVBRWjJmR0ZkbHYvdnI5YlRYd2llUnJvd2dWaDBmdUdlVjJYMWJuRlowQm90dURPZXdYaEdnS3ZmL0ErS2ZUcksvT1NreDhEYnJJU0M4M2hBdmFlcWdoTitNb3RZL003ZmYyanJ4dDVzWDRFbkZYMjhHdnY3QTZhQmVhNUVZZTg3YlU5czg3NzZsNnNJRGpNaXozRzZaZVZ2TXpLZW9mVEJoaElpdk1jUC9RY1piei9CaGpKbHJrUzFWaCsrSFY5VlVsdFU0endlZDNrK1grY0cvMlI5WFB6N0p6YWxoWjZKbURUTHZTVm5NamZhRHRITlNJUHNOa0d6T2tLTGtQT20rczIrYXk4OTV5bjlqcU9OZUw5bjZEdmJVazhyNmFidFZoUERmem9TdjJkOUVPNU1tRC9valhEVnJ1bVRyeVZWRTEwemJQZ21rL0phQkJSckFvNitFT2pTK2VCZTlmVTNoKytQN2p2TTFkNzc3WjVqajczdmJRNnYxTDY3SXYzclo5dFFyOGlmODZPdWpnWWcwWHk4TDNYaVhDZWZKZ3RwbDgrc0EvbWI1WXVPS1lJUGJleUJ3MEN6UVoyZlp4dkU2OUVaMGZXY0xCMXF6eDl5amxrcnROSGVBY0U1MURMMDJnN1cyeW94ZEVFMXoyZUVYeXIzeVRQcXBsWmxQSXNoTzduK0szNXFMMHNHQ2h0K3lNNC94ZHkzck1FV0RMd2pIYmluZ2p6ZUY3RGkvbTVnS1lCbDN2WG5JOWUvQlYvdnNTUkVHZ2NFRTJGZjF1UHJiNFhjOE4zR3pRL1FWK1Q2aU5JNFJIOERnak9vNEgrTU0xTHpLN296V3M5U1pyMFh1cjh3dGphTGZvS2o5R2VaMTY2cUM3T05PL2xOc2VqMytoYmx6Z0VvQm1NY3hzVGVpZHdmeHh6U3Z5YkMzMll4Mm5BdE8zUC91cGVFN251bFRZVS92N2tMT04wYTNOUGlCdGFKbytwS1hOZjByWjlldlozK2U5TXJmQm5KbjZCUkRlVWV0aFNMRWpZdUcvWnZFZmRzaGFzOTEvOXlObnVXT0hKTnJ0cjI5VDJINnQvMEpOUDlNMVhIdE9oSnQ1dHVMNFdYQld4UG1SVzNIc2QxOXBabzNQZEJDMkxiRFIwanQ0UVVaNzQxNlhUMFk1Qmk3TzlVZ2UveEJ1UHZuem9QaWpFNjdpWWlaRC9McDF6a2hnQzd4WjBCcGhITXRNTk1MTEg1ckNOdVdvSCtsa2Y0azFkMzFkb01adjVZUDhyNzV1dGVFL3EvR2M4WDd6a0crSEhTa0t4OUhYZVA3ZDdSbitUVmhDbmRkNjBqNnN6L2hqcjlZSDNoWG5lZWVESFFyRHFZNHZEcWc5MTBUUEYwTitzazA5NGdyYkVlamZGUmVUdnZmTTJSb1R6djV0NjM2cVMrWjNnNk1kRy9keXpuVWZ0OUpiWDZUVTNoR0JLYm42Tzhqb3NjWk9wanMvV3BseDJwbjNCNCtRcVBEVTVIMVhRTFlrY3FzZk1aclYrQiszdit1cGRjTEQxOXpwZVV4WDNtczYvbTYvVEtaMlhaNEVwSG14TDI3MFZzMU1PUjl6TmJtaWI1MTZRRkJON2Y5NFFvNWoxOE1FYjFkSXk4QWt3OWFNWDZ6dnZMb2V3MFpyUDY5RG0zcmRNUzc3UWRiL1VSaS8wNHhsbmgvL3V3RUc0LzMyWm5qN0Y1ZjlObWwyTjQ3d3Q5UTYrU25Ua2FqV2lmcUgyRXVjejJ0WlBNNTg1bEhzWS96OTdYOWVrcUpLMSsxLzY5cDJZRVN4NjJvazRGNFV0S0dYUld5MUo0T1lFQ2JWRkJYWGFUenp4L3ZjVHVUSVRFcjlJTEd2dlBlL2JGeE14dTFvUmtwVXIxOGV6bmdkeXVLdjlpVUpIdDdYMnV4VTY3ZDJJY3QxQ3o4bjR5ZU9na0hOalRTdTFNbi8xSG43MUhuNzFIbjcxSG43MUhuNzFIbjcxSG43MUhoN1plMGh3V2hlUDcyejlFbytuTmhld296a25ZYjh0Y0NVS21sSlk5V1RxbFFMSEpaczFwZjRxODVFeEN4NFpMMVh3OTk3RTYrVDhyWG4reUxFbE1aMHBMamg5YzQ0cGlpMmQrKzZyTkVhUTV4U1BQODhQeDhyNTF6dndnd0ZTRWt6aU9abllxT1k4c0d3TjRZNjlKOE9mdW9FMW05elc0NEhlRkszUlBLUTJGNlpPN0tseFJUM3dZbStCZmsvMG9hSzJFK1hBV05NejAxa1RlMlZjL2NDTkliOVhhUzJONWNKem1FTkh5aW9DRFErZDVWZWNML1VzMzRmWitZRCtyZUwzNUdZMWE4d01FTjlmT2NNaGY3MXFYaFA1YTVGNHo2N2tWeml2U2VUZlcvZU0vUG5vVEhZcDN5MzZLTHpPVDJjTnhoVTRiT0FJVEQyM044bHJVNFZ1czFqL3FNcHIvMnBjdUVxb092UEJZdjVWVmlmWGNlM0U3MWhhenp5c3drSUxOL2JONFE3NndLQ3ptbXYvNVpwc1hrcGl1RFhYdW9GM2RjTkc4MWlONUNkWWZkcmh0TldBdWFabWIrS3JSc04zby9oOVJQTCt4clg2MXdybTRtN2tRSkxjc3hVYy9MZlcrZWEvbmMxT1JxbXhEdENROHFBdXl2blhpZjVtUStBWEZ2UUNPNU5oUjN2cm1ZZllTNTAxNDExdDlFeGxSK0lLKy9zejhONkVxVEdEL0REUG8reUc1MXFOYzYxYnhvMWhka0RmK2h4L251dTBjczFPZ1FzRTh1WXRPZWVJUHc2enljS0YyZU5WOUdLc04vbThzTHZlOTcrL1B2M3VsRG1Ecll6VlJMdXNKdjk5T1ltNmxzSnJBZFR2VWczVjh0K2RhWmc2ZklaSWlJWHltZHl2dmU2bTFaNzhuLy96NWIvLzl2KytMSUwwL2N1L3ZvUS9vL1UvTnUvcEtnazI3K3UvSDRQM3hlYm5OdjM3ZFBsLytWK25pL1VtV0lUdjY3OW5RWnA4K2R1WEtOZ0VYLzcxcFQ5cWJOcXBzUStjd24zMVRHTWZJR2d6YjZHRXZuamRCc2Y0MkUrVFhiL3BIZG9wazRidXNQYTJVMGpBREUwbkRaREdKQTlXQmMwTGhCWTZsV2M4bFVBMlM1U2ZHMTkxdHYwVXpHc2FvV1FOYVJMOHRuQ1BYVy9mbi9XTy9SazUvaG5WNVZTSGtVSW9weUZSemxZci91NitiaytveFYrQU9nWHVSVitFYVVzSnllc2kyODg4eEpIcEhQdUxWVXhTbG5EaGJNaDlFRE5pbzRyTXpCbU41MVFmNTc4ekxuNmZmUWJHbGtkVWNtbmlGTmUzY2xxYU1YRkxiSnQxOVhYa1dqRXUzMHRCWWNPUDNxNjl4RTJyOFZhNm4rZE5yN3RxQk55c3lHODJuYlhuOXI3MnFEUXloT3VNa3BMUnMrbEhUMjJCUzZIWHN2Y2VzcWxrZDM2MGFjd2tHMmVsRnhpWmRhM3ZXRDBvR0dtNTZmWkgrcjlEdGJVZGszZitmVG5wTDJpclJuaW1rWSs4YlpsT0xuK2Z4WG9XLzNibEdHcE1nb1c5dzRrZUEvV0dRTS9EeGlsZlR1Z1lKK09UdjE5eHFadWV1VHBpVlJ0NEx0QVpiRG50UlQ4OWx6VGwxODZsRmZmTHFqRDQ3UG9ZT1EwUFhHbG5XMGdzVWxvMHNDa2g1T1cvTjBCUmNaVG02U1NrWXBYcms3YzV6OWMvYjJlZVhmdWtyTUR2STVvWk1lN3FTKyt0dysxekZwak94aE5TQzl6VUV6dzNCaVBITzQ1VmUra2pKUzZGQ2hmR0FDL3RLNERIcEVPZ1kvWkd3bWRHaGV1bmRGRWszU1VoQjdGcitQekx5YWc3U1pGNU9mZFl5Q2ZaQ3U0eTZ2eGNLbE1Na1c2bnJwNnJyMjZObHNqSytRNGMzUkphN1hNZitTdGN0T3R5bW0yUSttWHJ5VlA4Z0xhNDl1UllJVDZNMDFCeHFULytYQmRUVllPVlZ4WWlEUjd4MWVSdlRGWllqYmFCdXdJSktuSlVZbVFjQlFtcXZDekEvQU5JZXpIcGh6V3MrNlgwa1ZMdlpENWFVVW9ycEVITDBGZTExVHZJTGxNNmdjdGxIOTFtb3paYlAvMzJ0V2ZHamFpckgzOU12KzE4TlduMDAvVlRtR2tybkxWbVdGVTJFVG1ydXZNZG8ydGZlUXNINUhqNzZqQ0pVbWZkYjlvclAxTll1RHBNdk9aUUNkUHhqcnpiUHFKcmdSZXMzSm9xODE2ek9Bc3ZoQ1MzUTJncUtYY2V6c3EyekR2d2ZVcGRWdERRNVZJYm9oMElkRldqb1dPUFJSazNiamZjTms0bzNDNkdyR05XNnFNeVpTUkYxRklxN3doeXhtbVl0alo4VEJLbnd6MVdrMjJVMHpnY1ZrQXpTMExuVklFeG56enRCY3E0YnhkL2M2QlN5UkJLemVqc2dUTHR5bmo2Q0QxTktpbHNPZ3FVdk1pOTQrTnlFblNIamJENytyV2Z0UmFCT3loaUlCWFNaUVduU2VOOTFHS1FnbVFhdWNOZHVIamQrYWFqK21pL0M5VmswVWNzMVFMWXFaUDVvMVljbXZNTjJCdFF5OUg0Q3FQQmpGRjJiWURPK2tLYjhuYklyNS9FV25YZ0xuUzA4RHhkdTVCQ1hZcGJuTk94UEQzdUdVV2N3ZnpyMFFlSnVZVDgrMTVzbTV5L0M0bVNvSmtjc1FyM1lYS0pyT3VVcnVlMEZLSGFnbnNiY3VvR29LVFE5NWhTc0xBV0RsQ0ZDcjRmMm41SHJDcU11czlmQjdkb3Y2Rk1BeTJoekVjK3BLdjlxZDUrSDRFUGp5TjBhUFNocFROa0ZBekprY1RlWExhZFVvTSt2ZHhQaFZ4ZVozbVlST21zWkxRMTViK0pjTHZDSm1COGNJYkpNN3V2ZDZlMk4rOW55dTJvVTJvWDhoRlkzNDFqTG8vQUtjU1kvM3VwcEs2alZIVW04VlhYUzdjMXl0VkF1MmVRR0FMQkdPL2JwMUFYZHJndE9jelBRK3ZKQlZuSWZBdzE5K1ZnazV6aUx0bnlzM1JJS1hQbm1NUS9sS0kyZVFjNnBLTDhCNzYyUzg2UEFaUUFPY3pKUXdOR2dVSnBqcXZiUnprTkw1UktTWDVRVlNwL2J5cy9JMlFsWWFvbGtKTzVSZnVuNytabHhnMmx5QjBlU1M0WUxwemt3N1RzSkJicENQUjhzL0d4aWlvaVFKcElBZmhBaW5ENnJtcFR3Qm1jZm9sQkVzMkUrSU1ZczlZSFhzd25vOFQrN1cxSzQ1TS80MTJJZSsvZTUyTTJuSEZLazRKK2Nzd3BvY3R5TEZWU0llVGRuOEFLS3QrbnFheHdVdk03dFNWSjRPeForUTBsRGp1YjVOMnBHbU80ZnA2UFZFZURrUVpoTk1ZYjZUOTlkMDV6aEZGQkdZT2JQVXAxbmlhTE4yVHMrMUxTSXZWaEdiMDIvTDdrWit0VGFINUVlcm9Xck9aUHZUOG1ZU0lsd1gydGRTeEtsaGN4UzRrdVNLZ1ZrWnhUZWsxeTZqcDVLdUtQclVzZFNabGM0anQ1bDNwWGNqTGY5VnI5WitOYVpvQ2N0Vy9jdjlkNVRXcEkvVExJZlpkaTlqd3V5Q1hQSk8rUjEzVjYzR2RBclpOZUo2K1JiV1ZzbzY2RVBZc25TdlZyYVJ1c0xYdkVXK0N3Zm04TTVyY0xaeC9aWTNUTngrdzl3QnFheVNaZ01TNmxwQlRwdVU3cmlqTFBTV05qMXM2QW1nQS9tL3VVZmcvT2N4STNNNmpPTmpLTnAzNWJQMGJJWHZaTTQxaG5YK2YxMFFXbDd2bHRiTXlBMWxDQyt1aHVhQjYxZWJIVy9JRjNzbnA3YTlCNmJHbGtsTWtLQXgzMiticEoveDdKdDkraEZqZlo5anFReHpRQ29WMFZxY25hTiswNFRBZnJYdGRlVTVsRkdyZmpMdVJBR3ZpQ2JxM2ZqR25iYzdEOTY1NWJWK3BmRDk2LzJEU21Qam84YVAvU2R1VWZ2WC9aTXh4cm5KbTFZRmFuY1hCazJzdWhHMFA5a1BVRXY5YnhDWmZPSS9ZOHhqdUY4a0VOTzh5NHJBZllLcHduOUZuM05XeWRqeGdXNzZTQUZTa0pYZ3lQZk5UbjlPK3NYcU8vellmVmNtUzFwWU1lSzdseDRUcDYzajduZmd2bzZYSkl4b2JLZWRFOFVGd2ZMdEdOVmEzaG9ZUzhCeTRQc0NhZkRWUkhLeWlKbjZDSEU2Wkc4ZDNudXMvTUphK2dKOHQ4NnlaNUg1VnFNVFhzK3dGMlh2aWg1TDFHM0Z4Unc0RmNTcFMvcHZBR2VOWmlORzF3eDMyeXN5VDNZMU05RHJ2Nm10SHM3dnFUKzY1NTM5bDdHZ3ZtOXZIMW51OC9iaytjM1UrcEQwSjlEWGtYMFpIYkkvZ2hOVjZGMUcvSGJPUmo1MC96UGJHOTc1bWVKMUNyTUpQNWliUXlTQzZQME5PNjE5RjJVU2ZaOXR1NkFmVzM3aXVIZ3UxODEvNkJtME9EMWVYdVc0czd6OHhMZFNqcCtQd2hkYzZyZHBMTG1FRGZDejF4T25rNE83Z05DejNEeVlqWExvVjNRR21Ua3kzRVdmd2RQTjk5VDJmU0oyRnFhRDFUVVVJbUo0TFQxcmFQNkloRGY4b2x3c1lsT3lYUE02UlVDVWQ2WDZjMnNMOTdQNGkwN0dCL0N5dCtMOEd4OG50anNpajhHUkxZSnlIeFl5clF5Q2hnUjNTZk5NaTkreWhhZWZ1NzEyN2p1OWJDSCtsN3p4MVdRTWMvNHl6K1lBeDdoeXloeEwxVVNSVVFHOTRFNkxWK2pDUUp0NzR1dmV0bzkzeFBzUE9YZTg4bkdkbmQrcERJNTNxMWJ3Ung2cWFRc2hqdU1FcG1kZTZKeGNHdkhySVMzSzBkVjhlK3lTVEVVbU05dnFkKzhyQ3ovekZuOXNsNmNEekR4bk9md2FlL3ErUzhQakMvM3lENTh5cGN2TkpjV2syMnZucElldDBOaWJ2V3pBZTNhSzhMOEFjYjhDc3Nid3RyK3lsNkh3Q0hoM29pT2MrZExjdnhxQXlneWVQc1Zub2xkNEt4Sjl5MGVjeWJRajRQc1AvbktkbFRQU1lOV1h0dm5aNXBiY3ZDMDk2YTllQ3ZuRXVpWkdscmk3dnpTVy9CZWtiVHA0bkQ2UXlFSElMSExJT3gxcW1TQlBqdzJPRWo5djY1akF4NWozZnUyeHJTNnRkcXNSVCtYSXdLVTJsWXZoN2Jua0Z5L2hqa0FBTjNzSzZkSXhSMVZ4SVBKUXp5bnZodFhRSE0zUFI1RzdqREJKUDhybXZ2d2dYODIvUjlWSkoycjFWZklua2JoWFYvZXAydnR2ejhsYmhUbEZxZStLYVRlcTZ6WnBnakZpT1dlaUE3djA0OFFmMk5JRHNKL1hpNDkyS1VmTS9HRGtDZWRvMUx6K2JVcXJ2U25yclZETnpQN3FXYzlKaWNvdGJ3NFQzQmVrbVM5YlNYZW41N09BdW9ER3hwalhrdFNNQkQ1M2lHQUhrUXErZm5odW44cXJuOXFybjlxcm45cXJuOXFybjlxcm45cXJuOXFybjlxcm45cXJuOXFybjlxcm45cXJuOXFybjlxcmw5VXMydHJzOEVpZ2t6eWFXNUpMOVQ0TWVlbDVLK09Mazh3L2h4M09lUjRxNkhmZDlOUmo3eXBKNzdISi9FOE9GVHNkWkljMHRPN1RwV25WbVlPblEycENOZ3k2WGlnUHR5UC9MN05XcEY5V1lxSGxSZi9LdmYzMzllL2ZOejY4SjMrQWh5WGtsaXdRSHovL0p3UHl0UC9TYUZYNitrcEpQOFBZeU1weEh0RDN6dGZlOHA5dVJQay9DLzhUeDNTL2dmSTlmZSswaWJ5ODlFMmtyWUJQbzlTcVBjaGQ4VHNjNXJrZ2RIYXRJSXpKWVN0ZlZaUU01L2xlWnBlREcvUFdzdks2RWc4SGVNYjhqbG50OS8rWHNnZlpJNm1VKzVSRTc0RXo0cXExazlINE5Sc24wem5hM2ZCTTZMdzJNazNtWG5YbTczSG9TNVRaSExRUFM1ZEs2MHp2eUtaQTFJd29mZDlrV1YrL3UySCttUEJBNGRFamRNbHZYOEc5QXhEWlZMZWRBdG14emx2WmVDbXIybzM3YW1qRXAwenE2ZkZETXF0OVpmWm80OG43ZVdwaEVic0RseFR0TVhMaHh5UDlBM29yVXdmVS9pK2NBMGpwUU96RTU4ZEtPM0lUZkxQUTFUNDJjTml2ODJmRjZRMWMycE9YUGJWZUt3K2JvUmFNMG0zc0tLQS9VcUxiOWtyRWNwQktzcEpTOVNkQjRaRmFQdy9qVUZrL3gvQ3ZWZ1BnOTFMRWtEbTZkOFMxZC9jK21oQVpkS1kvVS9wMEcvUzdsZWl2VWd1Wm1WK0txeGxkcmJOeVVhY3Ztd0JjanAxcVNHSFBMdmxXek96N0RhS0ZGQXNwN1NuTVQ2akZzQyt2OVZhMEpsb1lHUGdtSU4zRG5ERFJqN0VPaU5uVG1kUWRGMlBmT3d3MmxFM3NmV1IrVHYvRFBHV202ZGJ0bDU3Z2RuSk9ldEtUczE4cEdkNEFXYzBRcjBGcnQ2SERZSHBYZmFiK3M3YkZKZUdqOU5zcXFaR0lhVHFJZ3BMOUo1d2pNTVMvWms3eUtheTVmblFYSTZ1eWdCaVp5dXBlRFVtVXZNMGpkNnBqRWxOc3hwSVFGZlFPMmhJdSt0bTd2cE05eDB0dEgzKytZUEIvQk9CdGYyTmJOWnNMTmFNNE04UGdDT0lSVGRwbHBtTk1ydlhYMFZwcEw1NnJtZEdmejdKU2s0d0hVWUtlT2pBRnByTG44azdFZFpmSVc0eitpNnQvZVRDR2xyMzdYNWIwNEZINS9nTktKeUJGTFBWTWpQQUcvT1NJSDcveFRhL081d0Y1bkcrczYxSG1QaW13VktYTHh3TmlUbVA1a3ZMWEdTbExudFpOWTdqdjIyUHZXUlh5a0JlYS9kMWNoUE45eFBWSC9PZVFyTkpLdW1weWJuUkt2aG9mM0x3K3BVTmZvc0g2dmhTOUhCa253cml6ckRsYTg2eDZzKzZ0eSt2cGUrMTlaWHZnbm5ZTXA2K29VY28ya3ZQZGRxaVBTNXpPWnV5Z0poMHlEWDVUaUJYR1lxNmxyUW13ek4xanBBdHRZemh6cy81MW14RW4vaEhNbmVqcXJpeGxzNUJYQkZzRjdGVmZ6UUhadzhIZUc2MHhLR1plNjd3emhBaHlPVGJnQWVIZy95YlRZVHptU21JdGNpK2VkTkd6K0pXWWtQME1lZE9UbGJPZjN4OXJZc3FSejNCTHdqWTVoNVNEc0dBdDlpYlM2U0t4eCtKelR1Y2RnY2pzUFUySVlxbFJsenpHUWp4dXJNWnVpWmNpYkw5VVJzSjhZTG0vV2d5SmxKWTBHc2FrbWVnMldzUDVLMlFCNVNnbzZlOXAyQlV4UjZJMVBnVWpRZDNzZWgyTkgwb0ZHK3FySU4wSG9Ic2U5bjN1OG5lNE04RThpV01GNFlHbCtpcDBuazJwU2ZUb3hmaGJoODRPaFd3VWxnTHoya0xZQjdDREFIOXN4MzlRYklhVmJWRmU4NjYycEpRQmIweHA5aUwwb1NObTJnQldkOXVXV0VsQmhQS2RjTlhZUGlIb0Q3MEV4bXdQVkk4eG15TjlkaHBzZGVDcldwQnZNL2hRMU5xMnV6RHQxL3dPL25wVFRYNVpUd1BCYW9zakdNakNlaDduTjhuWVhxajRwZVNKMTRBNnZXMFhjdDFVZkRybzgwNkhlRG4vK1U5MUxVSllhcXM2VTlRTmdMbWM4NGtXZ09RdlpPbWRmVkwzLytWS0t3Mk9lcXdTV25JS2YyMjdvU210VjhXYjIyYmdLZXBZaUQxajB6U1h0dHJlQUpISkg5Vkt3UnhTamFTcml3eUgydjMwZlBoOWZwZnVJdGVHNGhjdCtLNTRxTjM0M0c5dHJhdzNXL3o5ZVhuby9LUFRPTzFoSmY3UTE3SUQ2VHl2L1JNNldvMGVWblNxbE9WTGNQSVN2TktQSWtwTWttUW8ydnZlL1BrdkZWZGEyZ1IrVlRqdFdjSnZkaEFEajNXcmtYM1FFT0ZyOXB4UmdweEQ1bko1STlaRTNtQWJMSnYyMzlRcWFDWFF2Ty9NYXBqS2JWZk0zUE5QSGNrN0RqUVppMjVoR3lnWGVRNHN2MHhGTkpmUFphK2cyNnRpUW5BLzVZeHBNTGN0TmdKOENwV1BUaGdmUFhSOGFXeVhLbERGY0xmS1VVRzdDWGtDRFQ1aUJsNjFJK3V6T01WMHJYSVZSQkhvcnMzN2huUmdyd01pNkdDYmtuY3M3Sm5jMEZuMW5CeDB1cDgwVnUwendlektSOU9zZENnRy9QT1ZVNUhxMmVUeis4ZnU4MUhzdVJwOGNSU09BL2ZlMFpHaDZNbE1BYktWL2RVWnovZjZEanovWmYzZEdxL0RlbHNmb3RHenlRZys5NmZic2l6K0I4MjBMOVZZeWY5alIySS83S0dHYkFqOXdoZGdUeWxRNU9OMXZjakNyM2k0ODBCVmZpcUJ1VFhnSy9NYTNNTDl1VzZhSEQwUi8xS3EvcElPMG5UbHZOS3Vudk91ZTVsSVRsK1ZwRDdFYlBsRktNdXNKVC9idUhsQVIzN0Z4V1B5QnhUTnJhOVZQbnlZUGV4M2pycWExTnYySEhHRG5yZ1dvY3E4K01FNTdJWTBldHFyMTU3aEE0c1g5TTlmY1hRNUNRRUNVbVJpdGMvUC81UDE2TS9SYXBuYzM3N0huencya3NVYVlVMzB0S01oU3JsK20zMVcvWlpJa2FuUTFLK1hjVTNCK0wvLzF0NjQ2V3E5K1VqZDUzVnNYM1I0L2FNOUo5YTVBbGNzU1lOTGt0T1N2S2lseGY2MForTnQzOERJdHJibjBHYlBHNlZMVmMzMStxWm5LMXJ3MzRxVUIxdE92KzUvWjlWdFZoTURMMmwrNEo1cUZNWjU3ckdzaHpMUU0vczQrR3YrVjltNkptdW8yUU1xVWN5OTU1TGZ4ZWp1V0svdnJOZXAzcHh3RTZLTGRxd3hjNDNQTHZpREpOdWVRZTdURnd2NzhEdjNOUlQ2QU9sdm9XdngvanRCN2xuNW42REtkZmNMb3phU08xcFdCemtKLzV0M3lXbC9jOWIvUnRwTEd3OGpsenpmd1BucTkydnRkaDlVNWFyK2lUR0xldml0aW5GdlQvKzFRaVRmajNzU1RuY1VmZ25WV28xZ29hVkdKQzdwU3ZCSDlYbjBmWFNqelhobk15elBUZlFMWnlZUzhEVi8rT1ZTM0ZaaktMMnZ2SkcwcU9nUGxWOUNSTWxWWFlCTjdGRnhsK1NPaWRkeFBtRTZvd3JQSTFHTG5hZW1OeXJuVnlxYVplV2Z2ZUFPODFXYXZKbjNvZVNNd2kwTjd1R1BxSlkybU13OGgwMXI2aFp4SFNraE9mRmpQY2dDaUh4bXQ5MEErR3ZJZEszTWE0L1ZFc0VlMkQxT3dEZjZmOXN1cWVFWW45YU01bUo1THlkOVV5bGxESDZOd2hiZDhSZXFQMHY4V2VGdFd5R1NiWUJCdFk5OHhrUzN3S1NMRlhZT3JaZFhZKzFHa1R3TDBMV2xJMzkyRXRUbGFaOTNWZmZ6akhmZFNRVlpXU0hCVTRkby8zM1BkYkViZFFqTmpadVY5eDF0ZkdHdHpkaDYwM0YzVU50K25tMTJsZ1ZiazlkeVloQjhsOU04VnNEQjRpd2VxYnljSjM3YnArb3hPUXVCRDBpb2FnNitPbmhSNEkyWC85cWE3anFlamZ5dk8vVlhZRzlTaDJiNC9BQy9hSXp3WHA3YnF5MEZyQytFQXFmYVNYT2xzZkFVY3RxK3ZGSzJ4VzFVUkYvVDNJdTRzMWZCQ1dDbGZsSWgvZXIxeXlYZUsrSldjZjc2aDkzTVpXUDJKV1VVNnlsV0pRbnEvKys1enRuWmU3Y1FYQS96dXNrWGZSejdQOGorSStxSFlTekMrRXFnTzZYYXdtemZYZDVpWE1pQm9uK0piV3k4TFowbDVuQ3pBOVBvOFhCUHVtZlJOMkxsK05hZS9SdldINmRxa3pCOTNJTnVmcG9EcGZZczZjNTNQb3FjUmpndEZ0UDQrUnNTVTUyR1AwYnVyd3NOZnFyMUo5elVmbWlRTGUrNDVhN2crUlA2Ymc4cUU5QkQ1UEZXWjdZbDhyS2dkc2tYZ21pVkpISWxmTXVacG11QXZTMzFuZmpWYStXWW5ucTdTeGV5WGk2OHp2UG1KZU56UU5FbS9HK0h2dGR6UHd3RmFOTmFzelphQ0poTHdMKzdiVnhOQlQwdGI1UEtnRXB6cXYzMHZWY2U3RHZrcmxzaVY5eWNtdGZCYjh4Y3ZINWp2bGJPQWo3ejdQemVVeDdyYUFlYUQ4VUtxVzlCbCtQR3c2RzR5TTdIMzBFZnlVbHZob2VDd3d2RS9TT2ZTdEh1eGI2aVIrMSs3a3VOQnBIb3NJK0hZK3I1eHNzT3N3ckV0dXA1T0kxZTRDMDFESitZY3pqc0VaODlualptQW1zNEQxOVFLelJmSStLbkVOR0RSSGc3TnpjS04yait5TXhINmk1dGY3aVBZMVdmNmYrTzNDejFGL1FzNGpXOFBwNjhSRGh6VnVSc2VpTCt4YzFWYXJ6SDBrWStJUHphVEo1RFpGL0NCdEMwTE1lU1hlVm1LY0dndXhKbmpWcDBqRnlQck9XekQ1OFU2VTROVEp2SnIyKzNZTHowSHI5Mlg4aURpUHdmdWsrOHI2OWZTR1ZtQ0ttOWJHY3dmMFdiOTdWYjdwWnI0UGN4NWQ1MGJ2d3BoekxJR0hEZ1BKV1pjN3VTRGs0eDlKLzN6Ky92anpadm9TcTRjVFRUUVN0eEM3YzJLeWIvbmE5RXhMSzgvOHNycjM5YmxVc3E5ejNraTJ6NFc0eFo3aHBrNWltY3I2amN4ejV1K3cwZG9FN3JCUloyN3I3Znk3d3B3STJQTXVjb2Y3eUJWd0l0eW1WZWlua0xPckVaazM1aktBeDNHVCtPNXplUjlrVk44bElQRzVTMzdQWHIyblk4WnRlRFZua0xMcjBIUzJVQU5VYUwyMmhzNW5RbWVlb2dISmMwNzdSUlFqeG50eHBSeG40aUcvNGJ1OWlUZlNGMkZxekc2Y0lXUVByYkE2K09oTUdaeGJkZXM1NUR0Rm5UVEhjOC9wM3dFZnNBeVlGbVpScjdoWkI2NDFNOE5xV2hLYWZuZlhzTGZ5ZFQ4WnpKbk0rWGJ6dm9VK0wvVWpiTTNUd0xXT1VidFdIVmM2bjdtSE8wcSt2dkxBdkVaeUJxU3EzbEtUTzREUFZ1bitZcGpjMWp1Nk1Idkk0cndCMi9ORmZkNkp3L1N3OGwyb1B3QittL3BLbHZNaVRhdldCR1MxTitwclZqQS93T2JBYnRmYjZtTzY1WEplR2J4S2c5N3Y0SG90ckxUZUh6anZRak9PUTFXK2J6ZW1ueGU1TDFkKzZzemVrVTF5aDMxZ0drZmc4WmdDYjFJMUpsWW01dTRDOTBHTmV6eVEzeTZkTlpFSy9hbk1kMjBGbzV6YmpuRXUwRHExd0tQY2hQbUU2L2JPODZDUG5qbDhwdUZZdC8vSXY4ZXdxRk9TbjVFejFsT3BSbjNQWUZqb0ptanE4MW5iZGFRYVdwanBNNndxZXpocmIrTE9KUDNqMWZ2TDV3bjIyRFMyZEk2RXpWblFmSkpwYU10aEZPcHFOM3JJbHNMbVgza0czV3NXR0hKbVB6R3p4WWx2dHBKOC9xWG9GMjAvcGE5MmgvNWsvZCtnY3pDU1orRzVEMmQ2ajJLdEhIUUh1eUllbGYxR2pyOHlKRG5HZENXazJQMkpwOFl4ekt4QzdUUG5RaUY1L3lxc3llVmFweGQ2cHlac2ZWN0NSL1JFYTlTMDcrT1ByY0ZmZGVlMTYzQlAxYXcxMTlEcGJlUStwSHBPdHJSSFh4N0I2MWJKdFZTYkQ2cUdQWDdZRHZWWm1EcGt6MzZWaVptcVo1dy9sSitWODdKU0hZbjdjeHFERXI4U0lHMkd1ODVjcG05Qi9kaXZQTzlYbnZlL0tjOTcySjdlaFF0OWVUMjJyMzI5ekhmSmZyWnZuMDAxN0RoQ1dqNTMvTEJydXVDSEhuT1BrdGdLNW90djVKdlUvMTNuQkd0bEpGZkUxMzlEd1drK1EzMTlkb0E5KzcwOERMZHkybXQ3b2ovU2o2SHBsUGJUNWV2b3JCOHgrTXI2dWk5OEpnczNyZGhYeDZkL1Y3eUZsWVJxU3duVGNwK2Z6M3Y4bU9yLy9IMncvRDlmL3Z0di8rL0xJa2pmdi96clMvZ3pXdjlqODU2dWttRHp2djc3TVhoZmJINXUwNzlQbC8rMytHc1dwTW1YdjMySmdrM3c1VjlmK3FQR3BwMlcwd0FJT1pEekZKbk9sbEVRYjROamZPeW55YTdmOUE3dGxNcGQ5em9relIzdXNGUGM2dEIwMGdCcHRLMHdXUlVqdTlBYTFXT2NhcnVJeXlid3g2SmpuQmxXRDJ2ZjdXMTgxZG4yVTRBRlRTT1VySDNUeWVodkMvZlk5ZmI5V2UvWW56Mi81R0hqVktDQWMxKzM0SnJOUXd5dWNMR0tnWXA0NFd6SXRkb0xlKzhqZW56NFRXc1h1YzlmUllyQ01OTytlb2lrdUphQ1I5b0trM0NFSFJkOE8wQ285WDA1Y2ZMZllhK1B3aUFBYXY5akt0QVRqc0Vkdi9EU1ErUmFNZjYrbklqM3ljMGxNRnRaMUNuL1huK2tmNDI2K2pyL0ROSVdFVHJFNFV5OEJya0huY0wwMzhyMGdCQVdkdmthYXV5NkpCUWRzckZtTGNhR25vRTdkSzN2V0Qwb0dHbmk3NHN5OVpNK1hjTnQyRXkyUmJpV3Y0dTNkNlFWVytOS3VIN3Rtb0hwclBGSW85UW9iWTI0MzEyb0ptUzdhUDIwVENNSWtKaTM1V1NneG5Fb3dEQ3ZoTytibnJrNllwWEs1UCtZbHNmYnZhYVZlQUtOQm9SY0FoVm4vbHZpNkZidVVvVXhjRVlsMmV0NkJ3OGQ5b0haT2ZEMzVxbHhncEVBc3paYmV4OXArcmlUb0ZmRm5nV21zL0ZLVUlMenRGaXdPZUtldG1TUGhKbmVGNDkvRVM3bUw2d2RCcGtFaTlnVWViK1VUZ3pnSlA3dTlPanprVEVMMnFMdEN2QVRGdWFHcVpQNnJwVndxR1FaaG40N0RDMUJRR1lTbEl0WGFBMEdqbTdsMTVueTBlazhwRk01amJhUEJwTlF0WmMrVW1JK1doKzRyeVY1RjlabWhyS0NPSEowTVF3MGFJczZYTHdLSTgzRWo1Ry93ZHJNc0JwdEEzZVYrUGs3TjBSYVR1cG5BTElMKzIzcm9UMGZrNll3aUl0UVF5akxaVDZDWTR5RUVabVA3SjJ2YXF0M29Kbk1wVXN1dGRadDNMUW96VWI2N1d2UGpCdFJWei8rbUg3YitXclM2S2ZycHpEVFZqaHJ6YkNxYkNMaXg3dnpuYWUyaUI5Y2VRdUg3TDlqWHgwbVVlcXMrMDE3NVdjS1FCVURkMGhDWmlWTXh6dnlidnVJcmdWZU1PcTZWSm4zbXNLUnRsL1dDNDhwRk9nOG5KT1ZoK2xRNkNFckcvTGZLTWJTQlR1Z0VqRHdqa1pEeHg1REtNVHVtOXROQVYrMGtoRCtIY3FoRjFPZE1hWGF5RGdGU1lDMGxJM2N3d2g3bUxZMjdQY1NuQTczV0UyMlVRNVpQcXdZTFlUaXBjcUs3R1VhampoSFJuZDk4VGNIcXJITngrRzd6aDVhRFZjZ25pUDBWQnJEdjJqdkhXVVhwa0JQbHVMamNoSjBoNDJ3Ky9xMW43VVdnVHNvNGdQVjNtR2tLRGhOR3UrakZ0QXJoV2t5amR6aExseTg3bnpUVVgyMEo3NTgwVWVNanNva1BzckovRkVyRHMzNUJ1d3RCU29yaUQwd0dzekFsN3V2R3dhVGZhbFhxdEZQNHBBNjdRd2E0cDJId0xkOHN2Tkd2bk15ZnRSa1ZDazdrSTRDS1VzcVh4YVlyYWJZZmcvY2l6UmhLenpWaitSTXZZOHVOdG9KTVlKMHkyT290Z1I2WlFiajdVUTdNVllTemdOK0R2bURzZkxhTTRjN3I4a2tJSzZYYzZqOXQ3WFMyVVJoWU05YkFSSjhyU1VpUjhrZ0JabUxFMncyYW8yYVlmREYycHplY3dmS3lPRmk4SWoyVFJiVnBGcUYreGx6cXJmRERsbzIxTit4T09weFpTUGlMM0hUWGtWbUs1T1J2N3RBd3diM09SYXZNenFoc0tQU3N2a1p6bVVmdkpNNDcxWjVCay8xbUVwUXRZNEIrS0M1UkRsS25uN3RKQzU4K1lpY2dUaGVUdis3b0p5cmZuOG50RDV6Z2RKQlVyYm9IdW1DeUxYV3NuSVQ1ekFlWi9UR1JnT2cxYVhPdi9hemI1TVFLTjZUSnpheVRNY2o4dlBtbTdRVUE4bHJRRWFIanNPYzJnR25ZNkx0NUhTWXZMYzF6VVBLV2xZS3NRNFYvQWZiUGZrZXVIK3Q4OXhaaEVFOGVSRERGUDhtVUx6QS92eXJyVVU5cVl3RzNaZlY5ci9wZFowTVA4dDhUcllWVTA5K3FFYlp0WlFMeTVRM0szOGZwQ3lkT0ZTZEg1WHR0NHZVMVllRXhJMU1HbndWWnMvYmNlcXNmV1FjL1pFRzEreFBkWXZTZS90eGhBNE4xdUt1bGtLbWVmU255UllVa3BCMkVlZlVwSDUzR09SU3pNbFpudEVsenlqRVQ0d3VqOFYvaTFjSjJTN3UrNk9qUU0vMXdaaXBwci92eWtFRXpueE9PMExGMloyVUtXbUxhMjU3bllUQk5JMlpwenA3UnFXOXhkMTVOZDNkbEVKT1NPN3VwY2s2Y0lmYWo2bisxVVBqaVljT1RjOGx2K3NjcWVUbjhOZ3pMU1ZBaDBZZkpkdGVCK0s5Q1RhVGFaakN1TVhOTTArQ29tclQ2M3JIaXYycjJzOS9sTndHOWVFZm9DWmUrYXEyQzFQSFpLTWI4ckV4aXJhNGFTV1g0QnMrL3h0dmw3cVVJZzhvNlV4SytWcXVDVnZYMTVUV1E0cnhFWkN0bUV3OGtMalJFeS9UeURXU1VGbi8yeDFwLzQ2YXd6RldOd25KSys4ZGQ1U0U0MjA4TjdiWXRTWlhxUmcvbjBhRFFjUHJqS2UybEtpckt3RHZVbHQ3WWNSTThNTUhvSkVXUm81WGVKSFh0amhsM011dFVUUldZNnlHOHQxREtjVEhBcnBXNGlFcUhVZnRic0Jyb1REUytGN2tid0xVSDBaVWI1MEJmSlQxSVJUT1ZiWFFDcnEyNWdQSFZjVmFmRjFvM3N1NDBmb0IzMjBMa24yOHRVNXBLWUcyQk9BZnlHNWdPTk5zRFMrRzhYdjc2ZVdST1UyZFhJYjFjV3F0dXoxN2ZSdzFvNFRzMUZYcEo0RjZHNlFSdTdRR1U0eHZhUG4rcjBtSG1kbHZyMy9PTzVHajNwQ0dSa25LWTFhT216NUtvdTZTUDQ5U1l4MUFEK29XM2YwSkZSU0o3WXRScVptSE5LQXJEMU1uOXR2Nkc1UGh2Qm1QaEF0bkRlOUVkZGIrVkN0SmovYmFuVmF2SGFtdm8zRHllM2ZQUHdQd1AvWnY3RGNHZitZWktFVXRlQ3NQdkpkYU1EU05qTmhEWkRwWkRWckJRVGxtSHlhZWVvakRvbWRWanVsWmpGVEU5QXlhZlgxczZlaTdqNlJ5ME9NUWVzakRKSndQRXo5TnRwd0MyemVkR1NaeEhZTmlGL2ZkZThpNWVIb3ZkZjNqc1B6OWlXKzJaaEZTQkdwenlYdXVmNDVLd1ZndlVOdEFybHZVWjBEdW1Vb1hUSiszSlh2TGF0SzZ6c2JIT3JTdVplclZiOXUrMC9ocFBUK1U2ayt5am5OUm5vcC9sOUo3ZGwvUDZFTnkyb1N1WUw5VGZlbTVFalFKcWJNQ21vUXBpZk80cENKUVRXWlV1cStsK3E2VkJXaVl5TklmM3BUR0xQSnN5Ty9yMHg4eStXMEJqc3JyTFAwMkc1bFp6Q2VqeFA3dGpWRU05NmU2RzdqREpUay9xaUdVQ2JrTzFHanBiMm94YnBmMmpsaFRCT3B0YVNydmN6Z3c3Y082bHVxUEZDV25qMGI1R0FISXo5d2MvZjhsTi9zd3VkbDNwTTF1NUkxVWR2bjdrdXhuc2lla1I3ekh6V1RyWmFLMGQ3eUxzbUpzU2NCSlhNalBXRDNodWcwc1BhVE44WTFSdk51MW5FYkY4enh2bUgzUGJ0Qks3YTVMT2xhZkpaVzEyM05iVVQxMFdQbW4yTG9ydE5Qa3QzMTNNUEhkT1BhYXcvWDdpSTlNZVJOZmJZazFTOWFqZHRiNDBucDNMUVhEUG9uak1JdkorMHo3YWFuWHZJSllzZlR2VUhkYi9jVWdscFAzWnVQbERFNHBnaWo1L3craWFMbFkvWHpmVGQvMy84TUJsUVVJRWhsejMyeHR3NjZWUkdtU1JNM1g3WHRxa0dBcWkxQmpHNkJ2TDFCd2czdlFGMkhhVXNMdnk4bnBaL0k1blB4ZTJiTWJCVUJ6Z0laenJHb0RzZ2tENUxBQ2h3N09jTVJBbHlpL3JxTDc1bkNIRStMNC9aWHZScS9rYyt3N2U5eDFNZy90di9hNnhmVTlldjA5dno0SEp3QTNjTk5aZTI3djV1Zkp0VVBWM3NFQjBSRTRKd0NmWERUcjJETnV6dms1QUh1ZERkVFdPa0tLc0ZrYmsyQmhrMmVKQWN6UTFzRDQreWxkK3dJd3lNQ0ZuWk8veTRNc2VYR0F6dFVPenNDYmc1Ty9YM0ZZWi9jcmF2UXdiRGpudzNkSWNMWUpuODkrUy9jRnJVTyt1UUd3eEg2Zmd5NmptUkhqcnI3MDNqcDhFNStCSlVseWdlZkdZT1I0eHpFRC9KVU9NQW5BMkhYYkNpZWVhLy9NNTExSUlwTWFEYXEvOG0wUzB2bmdtQ1U1dTFBRjNlZTlqMTZ2NmF0VGtCZlkxeE9mcllWWlZNOGQ3c0twM2d6VEJFQWM1NDBpVVpkRG0vbWpQU3VnNXp5N1BBRE83ejNxUmpzbzJpem92M3Y1WER3NVVDbGYwcG0yemMyRVRTOFZER1JBVXBlNXBYUUF2eGJOSXBwb0ZzK1FnNVlGTUdWSDFOWVRkYXU0TmhXZkZiODVReXVBODQ3ay9XQVR1RlcyNUc4UjVaRVN3SlhNM2x6SzA4Z0s0UURjanRxVTZ5Uk1JVGltVFVYMlRpNXpoaGxhcjJzbGpMdGR3UXNyOGRUV0FxZkpWMUh2NTY4SXhndHpEY01MdWhNVmhjOXJ4Vlpad0crSlR6SlBNdmg2bCt5ZzBPZ3pMR09zUUdHTWF5OXl1OGtML2lJQTlBcDQ5ZzBDRENqYVFOTnBoVk0vb1FDVjVGalN0RGFkcmQvVmR3RUFOOW04dkptQXZuUFlkS1lZSlExcXM0Yml1elpyaGwvOHplKzhxT2VsNDN6RzViS09nVzZkYU1SY3RQYzMxTXA4ZXUrN0gxTjlHWFdIKy9DNDNQWFZhQlcxdFo4L3VxL2tuTjU1YW11RFhXY2J1RU1ON0doQmtucExpY3hXRm1hdHVlLzZDVzYzamdFS041NXJ6UUpvMHRpTnlMV1N2bXJzZzVGQzdFMmxnTnJXTnN5MGpkKzI0UndKTXdXS2lQVkJ3RW9TbWNhVmVjMUtmZjk4NEtPcVFNZlArVEUwRUxtdENUNjl6RFVBUGgvT2lla2V0QUs4VWZGdUw3MEQ0anRvQXNaQm9WYUNVVXVsL0VRUWF4eDc1aUh4THdFSkpRcG83RHlSYnRiU2VFc0VCcDJDTG1pYzBTOTQrWmgrdXJhTDJucnlEczl5clhsMzBqaTVwak4zb3BWVmFBZkZ1STl5M2FCL0N4cEMxL1d4cE1DZUZDRE5oajJ1SnRhbnd6RlN4VXZKNXM5NUFiQjhUNnhwVG15TG5Ic01NTlBpUENpbDJPRURUWDRXVnp2N0d0ckRyL2wzU0F5Z2JqaFBJbzlKdGdIOU4yanUrc2lZYy9BbWpaR3ErQUZ2Y1kxU29DcHUydGNMUEJmM05QdU9NTXNabHVPdkJZa0JJTjZlNmhZQTdac2tybmZJZVVNYm1OY2JPc1JIY0xERTFhS0RMTThJQTdqVzVFWG53Tis4Q01pQVEyQTNyTWwrdUExdXJBVjh6WG16NzVuQkx2anFYUmlnaVY5blkvWEg5dVY1UlVIeGE4NVpEZnpsYlgwVHVYYUQrSkxJdEpkU3dGVEtDNUtRejROZnBXZVVXcW1IUmhzN0RaS2ZFZC9vVHVOallIWXkrODM3U255UFQ3WEkvbW5QaHEyWHQyOXo2ZGwyU1o2S01IWFNlN1FjeHFtVFVoQlZheGE4TFhmOXBwWDRha0xPVWEzZmhQeHN4K3lLck8wcU11TmQ1QTdJV2RYd2tCUUlsZXh2L3M3WFRMOXFLdzRSOWN6RENxZHJPTjhLMExuT0JvVDhSR0tlZnVPNXNRRG03KzN0NzVPWGg0TlBTMmZOMHhLcjl1cDM5aHd2Wk8yVXpidmJ0YU9YYlBCb1B1b2FRTjc3dEZGN2JmMFM2STY4NDdYWVdHZit1Z1M4NXNNTEJTQXZXZUMweFJvdGw5NTNyaWUvempsL0thaDdEa1hKVkNtRzhhUTRhZ3BRb0lTMmRMbkI5ZFo3cXZ2ZXkwMnVWbFQ2NzVIMiswdW1SQy9UK1QrczUrVURnY3pTUERHZzFlUlBIc0d2Y0YvQnVBeU95TFc4djRxQWNUWkVLVFRrOGlZWjlVTVo4d01WYThpQkNGWm0wQ0x4d2tyOEtUVDBzcWhyUTdQcXBSMHV5RjRsdG1kbDRhclhQWHpydGVPbDU3NHVHVGdoMzE4djFmYVdXbE9kL1ZieFBMMjN4cVEzN2Eycy9XM05GeEdFRVlMdlZSVFE0SUNoTzg3Yk9TWitrUHZNZnpLdS9YbWgxVUtlejRuOVQxdWJrODhqaTl2bjBwN090NURibThZS0wxNlhWaFk5ays4OThMbUp6K0hQTEF6eEFJQTc4VkNWVGlkckxMVERtTDNiekVjZWdML0R4ZkRvd1BER1pHR3AzTTdDeGN0SS8vWjcrL25rODg2VSsrYVhycDFnMDl1UysrNm5oemhzRGkwWS9PaTBVckorOUJxbjZ4Sit2YjB1dEw0R2RmMTV2QXFidzEyNFNGNERwS3pxRG5DTlNkN3BRcDJyUitKcjNMUzBOOHF6ZTAxYnF2aHRBSk5YRE1ld0FVUFlvMTFyaDgzRDFFUDJ6Mzc3K2ZEYUJpN2tvbkVzeVdFWklLM3hlcnlwQlU3TzlCVjJuYzJQNmJQeWVzdldTM3JrdmNkb21uV3RYVlRGaVNJN1JDeldEZE9Xd29IK2RJQVRtdFpjbjN2SEFBUjdyQTZQRklScUw5bFp6R29GVHhPbnFBbXZvdmErbEd0emJRN2dRU2N4bEtCRmhGRnI3by8wTitKWGdaTXhQNisxWGFXZnBURlpQaEFWcFFuc3kzNWJQMktvY3hSMjBUTVBpZWY2YkxpL3hNUHlRTjAxQVAwZlpUaVVMZ3dZNko1cUoySHpsWE1wN2xodFRnbHBqUzlmeng4TUJCR3FKS1p4NW4yVXlIRXF1bllTVHArWFROdU9nMEZXL1RiNURhZ2JBejgyRzFZazZ6b0N3SG5HYWtGSTAwRGJZVm9kWTh0cFlFTS81eTFBMGRaSFF3dFBKSWFXRFBKT25hUE13TlM0NjB5eGVac2o2cDY4Qm16MnJrRlJaZWV6ZlRaeTdSMm1nK3dzenVpUXZYZGs5Z3pEOGJnWmJYdW1sUVJtTlE4ZWZZNVY3SThBaUx6eTFhZE5nSjVvYm1OQVBrMzJYc3BxZW51UHZXY09Ic05OcStHaC9TTE05RjJZSm9zQXljU3R6cGI0TjVsM0lUeXZuRTFRZi9Eb25HWHZveHNBeHp0cStHZSsxSFJnQUFSNklxQ2RyRkZ5aTd6SFF2ZXcxWHlkaEdaclRybjBub1RhM0JOODlqMDFFdktaZ2FOYjNIZnlJZnZUNjRDZGRQV2QzMzJsZlRkM1B2RVd5ZDV6N1JyNVNtNHpyUGRtazN4cWhrbnNRR3ZEVXdCUUxPYk1qenhXUi9FU0w3N3Y5aWhRbHc1bHNQT0hna2d2clM4QTUycllXYUUzMGRwS0RZZmVNVXg5RDFkbnRkN1Z1QUFzZFY4djJkWlcvbmRxRGdOY3F5MGxjdHI1MXJQY0VPNTl3OFh3am5aKzV4QjdxYk9XNHpMOFFHMzhRWVBuMStxOFdCMitlc2hLY1BmMWZCK1l5Vlljc0dkMnNhMXpyNmN4bTRjTzYzeFFIelZPOTFnOW16cFp3OTczamlyOS9UcTFnQTk5NTBOMWhDdjFCTWdSeFhleUx0bGtSclZhY0hPNGxQUWZXWVFPWkIrSXRZSGZYVkVYM1duOXp2TEZaV0FheHp3M05GdnpOOU9ZK3Vod2ZCbkk3anRhU3dqY1ZYTHhPcVBuLytwOWYxN0oxYlRZc052MCtmZ3FyeGNzeVFQOVFiM053bDhvWG5wWWVRcjVmSHlYOWpDUE04ZWN5enQxU0t5MXhabCtKTEV0aWM4QmRKd09SRUQyWEdwb3ZBQzBMME55QnFQRExzcVlodGRVZDNodWdFYzB0bVBud0Q0MER5dFBwWGFjeHdnZFl6Q1NzUVBUWGdmb09nblVQWnFyVjREOFVqNmgzTU9ZN056MjB6OU82cDMvTldpdk42NnowZnZPaXAxRDg2M2IxSjVaM2ZObi95alIzN2lMRTc1azU3Y0hvdjlVTzZkNTAzMzltTllhTUZhdWxYQWdNODBMd1pkUmZHVDNkZDB6RGZGY2FzQnc4alE2U3Ixajhoc2pIbS91YWIrZWE1aU1hSDdLZFFCcGZ2clkrUE44WU5DVDJaZHloRTBmakd2S3dIeXY4Wit1TVE3NTgrQ3YyQXVnZTRUWGdiMlU2LzBuS2ErRjRmU2dzZittdFI2S3FhRjFrcjFjN2Z1bEJDRG4xNWxQckttWER5L3lXdEJ2YjQySnBkRDdzckk1L0hmcCt3djZiN0k5Z3RLNVR2ZjFxdmY5YWZMYW5zdXZVLzdzKzBsNGN2WkI3dGdsdVp0MUxHeUMxNjlvL1VPNkZzRHI1dXgrYWEzd3VmWGI2SGtoWEdOQit3T2RVdXpqSVh2bXUvYVJ4a1dsMkdrZklXc2RJSHRBejlScUx2TGZ1L3RKT2E2Q0hILzFjbU53TVhMdHZWK2xMWEVlODcveDc1RnpKVkR6UVVvUlJ3c2tJWkU3VEpoTlVoS2R4VUNHZ0FVMFprbzljMWZmNDI0QytFSVNQNFJrelNrT01jWUxraDlVRFQ3bC9teUsxZGJhUnpmMFNqanBTMDJ0ZUV2SnlXTGl3cGEwSFo0cVJ6YTBtMk5NeVhuWTY2emUzaG9DNmVuTmVtVXRiWWl6czVnUlptWlJPdDVFU1B1SjAxWVRUeFZPTWxFZTFMZ1ViN0Q3SHBKOWZDZFp6NUNTUU5DMXlYVWxLWWF6ME1HR3MvbzdWclUwUUpIdHVYclZFT1VwTG12TjQwcXFRL3Mwd1UxclhqVnNLbmNHMzRjUDRNOC96Z2xOR1VIR0tia1FyV2YvOU4wNUpjUWQ4WUh5QWRqOFFHMXQvVFJadkNGalR6VjVDeklROFN3QTdENGFpSE1nYko3aWFmTWJxNzM4Tm0xT0p5K2VoTzRTMmVNMEp6eTVKc1dzMHV1Mjh1dk8xbHpMalpIS0pPQmYvWVZ6Qkl4MWtjdFBmYXJkbGZuSW1EOWFMMHFLWUtMQ1h2bjdFdkRQalBRQi9wdllYWTVsOWtZNllxUldid3p2TEZrSG9yWWdWZGVUcm1QVDJqU3pIYm5hUU1mZTRkUmYrUTBsRHAvL1pKMmgyb1BVOXhQaTFjK2pXbnV1MzN1bkZ0bHZ3a0J2QStLeE5DY04zUVN1RFNUemVVeEpNV0RFSjlUU0k1TWFmbWJuaXVkYUM5OGRVbkwyKzU2cHNuZWIrMExUeUh6VmFURFNHb3J6Tm9lN3FBdDRXNjc1UmZYRzJrK1RFZkk0SGpFblhMR2FyM1JleE15MWNPS3dhYTk4T3F2Q01MdEdBN0JISmlXbUVnbW9jd3dJMmNPU1pJdGU2c0IzUTVLckFCN2RBSUtqNGh3cmlIZjc5OWo0MjNObWY4Nis0MlI3ZmQrZDM5ZmprT3dwOWRxNUR5Uy9kVXFxUU40TDlmWEZlOTYrSTJPRFQzRVE3R3dEY2gxMnJqRTkraGpxdks0TytpWTlJOUhmeHJUbnl3YnRjL3NwaUNjayt5dGRaMHZ5a3pEVHgrSis0SmdBT1NMWU15eWw4cnAvL0R1dFFjaFpTYkJUaDdTekRybW03SkIrM1RyQXgvU1c1UFJhYjVJZHkrVDhYVHZ4bWxaU0E5dC93MzhLTVNDUWFyeVc0a0lTMzlMWXFFWGlxMjFVanJXWnBwbnpGTkNaSjFZWDhIZjVERlV4cThnd0xXZHg1RlhidVIxZkt2bnNidjg5eDVoRGZSZXc0WXY1NmF6a3hWbE1qODV0UWMwNGNBZHJsa3R5emR4anp5VDNiS1FSRUhBNXgrdUVkckl4UlptVTVkSXpva3dwZW9oM3o4TlU1M05udHU3Nk1UYVQrWTM1bWRQNkI4TTF3WnJ0aFhrTXlNRkVER21FdExYdjJrY3VwT083ZWlQM2ZjODNTQWpLV05CaXJxVmRxaE9WL3Y1N2QzOWFXNEw3ZkJsQjdhZFVBeW51ZWI2Nk1vdGJjNzZNYWprSk9HMnFJOXdkOEp5cnNOdTdTUCtIS3ovMTVNbit6U1QxcDNRZUtKOXhMZ2dlV1J3VE1iRVRLK0V6d3o0YXJBV1JpZXVrajgxZXJnZm10eDlJOXNqdWtkMS9uaHR4VFZjcXJrRHhXWlY2dW5XSUd5VjFnTTh4VGVTOStKZDBnS2srTk5UZTlMMlBubktNaHF5V3NSeUdyREZoUWtkSjVabk4zK3VnVWxPVWEvZzlrQmhSVWp2NGZJOXh3bHF4LzVLVG1FWW1yTFZJR3JzTEZ4RHprOWdQK29ZU3N5cDZQbXVQQmtMdGcvZ1NmUXVZdjRwclNQZGFyajBmMkpFbnhMYm5HdGlNOVBTVFJBK2M1dDJFOUIwdGliSmlyd3B4UXk3S1EzSWxHa3ZUdVByRlZPSlEzUkQvSzQrcnlMR3hyVTFBemxLb3c1VjFvM2xkaU0zZ2JqK1J5SCtIellFc0J1cUNuK1AzeWtpK1hIMk5tMG1ScTQ0QUp3eEVyRlE4NFhtSmtYRU1WR2YrTW5xU3h2V01HTjRjcThxSzVjSXJYdGZrSkxwQWNJNkc4MDllcjcxMEhlQUtlU0hKdVl2OVFkOTNuNXpYeUY1QzNrem53Z1d4d1BHV0VVY0RYNEtIa3EzdldrZlVqSFpodWtuQ3BMRU5rQkw3MHJpaHp4YzVDRzhUbTk1UnM2L2JEMzFFdjExT1Y3eE9qVXhLbEtYV2VaVDdrUHBrdmNWZW9ycTUzZGZMMnZYZEtDSHhNRGFkTkFMeTdrSDFYQWQ1VmpZblF2TVllL1dlaXZQN2NFNVVFVnltdUdsdFBIZEF0V0cvdjJhU2hKZ3lNeGl5aEw0enluUDE1NVAwZm9pd1R3WURZRzZTc0R1UUo5Um5zL1o0WVRkcG41ajZMZGhuSGJoV01RZFNqbWR5Ymdyb2R6emYxa0VuOWhndXJzZVpsVEhMZWF3QytkdGJIaDhsVUtzY0cvNTN3TmtYZmFlOGpzRGlzMWc0azIrU3NkUG4wOWMrOG0vRXh6VUVydmpNU08yNFhwemR1U2prbFBsSTJVVXdmeXVIb2E3ajczaE03M2VNUnVXOXA2ME1JNlB4WTBvNVpmb2tqMGVQak4yVExSQlQxNC9kSmVyM3VvVVhWS0FBN0ovN1VsN3JBdDRKK3UvTWxtZ3VheHBIRUtFcDRxWmlmbTVLNjhHOEIreU5pdm90N3djekVSc1NzeWJZMVJ2dm8zdzJSTHEveGU2SDFiNk1iYzkwNGpBOXJBQzNuOC8vUGNHOGdGOUppaStMSTZ3Wmc5UTQrNlY2bTQ4bnc2OUZ4dXdqWng0MmpEbHU2dmZsNnpJOWh3N0YyUTNRY01jSnB5SHU3Rm9rTHVkMk1uRG11VTAyU1g2RG05WWU4bEJFKytwaDZod2prODdjbDNwRDBIZlRpUTNxUFJOeUorNzNHaDdhOEJrOU5yY0g0am1UU0kwVGlaNGJ5NmtvbDVGdnR2WVUyLzRrYVNPM3VGcUsrbGpncnU0Z05xWnhUQjYvRjJTZXhSbGg2R2hRNHRKNmVwQXRTaE1KMC9kd00yYmhkYktoSGozL2I0aHRpcnF2Ykh6enh1Zkt1Y2dvMU91VWRZQzBwTi9XbHhGU1lqeFZ3RWQ3eUZxRHlBeFNOcDVyYWYwSzB1VmJaeWRXTFVZY08rejZTSVArOXkwZmNVRXNaMHF4VE01OHFEb2tWK1Q4ZzNsdHd5Ly9QY2NJNVZ5cUxQYS84VjVGVVoxSnBKSzhOY3BvTHZJRVovbFZvdVBpbkYvaHhlQXExcHF2RlloUm95Z0pMMTJ2cXk4OTEwNmsxOGFnbjRkNHlORFhIdEp5UHpjMkR6R2UrM0dBRG9uUGhjalpYQ1d2ZWROWXNlaXhmdVE5QSsvVVRKNHZDakIvUlJ6SE1JQk1zRXFjMDg3cjRYRWNwWlI0SHZJdzFibEZVSjFqSFhNY1V2dThEa2JyRU5lNHNpVHJkU1k5OXg0OS8wN1BPWUdYb010SjZQTll0K0FPSG9Hb09EOWJTcHpGd3BxdVlFNkxZaTNqTUNzd20zNmJ6bGozcC9wM3lxTTRKUFlmd3pvRHYrRCtpbWh5dWVjR1hGQjVMVWprV250YTkwd3I4VlFENXNaWjN3QXdGaDZkN2R6aVpzNHJPc2Nnd2dIY2Q3eUd6SzRaSlRpRmZtRWxoNDEwWE05cnVqWEZNb0FQakg1UHJJSFBBK1NMb3YyaStMZ1lGK2RFNncva0M2TThkdC92bVFFbmU0M2tUTkFQekhNcjN3MkYvdFNlQzRvUjIva254Y1h0V1orNkljdHZGZWYxYVBaZWVtMnJIeUJ0M29mWnNmRlVvaS93Y0x5cnVJK2xhb0xuKzFtSHZRZHJLQWp4dWNCWFF1eDgzVE5iVFdLN0RIZFNFTzNUL1NtemZuSFkxZGZ2cU9BMVpueklQRDRsZVc4bXNYNlZJalV5dlVES2gwYm4vUmdmRWNldzVUd2FBdTlmN1huUXVoaFFrZXU4OWt5bk5MN3FEakhxTytkdjY5V29JWGFGK3E3a1oyL0h1WGZpZ1A2ME9SK1NKMFBQNEw1Wk1xdVJiRHdTazJYbDNqeUlzRlBlK2Z6Ni9iWk91V2FndDdHQk5lL0xZUGxvM3IxbTJnRXhpYnZENlo2SkplNG5rZGxxTWM2LzQ0bFBKUG5HMm05L244YXJIdlFFZTlPbnhSM3Ira0hobDRKbkpJRHYzT1VuNWJDandFa0NJdlduWnhMbHdvWDVqek1mT29sVXhpOWU1bklHWENsd3NIZjFIY25EQmZHTlhCQ2xUM0xkempBSnpjUHVuV0lKWWY0UEErZUpoSWhQanAvdlRFWnBhd3FZR1JCZGpXSTUzcEk2TTZ0bjYycGpkYmp5MHlUeE80VWZac0x2RjlZc3J3RlRQTVN6TEM2MmlpUDdBelhoVWs1RkJXeGxQMzgvbDJQKy9VdDRCajdmdkN2M1ppL1lHOFBCQU1kVDAySjRuVndvdDg1OVVIN2N4VEFoT1JuVWpSZTBENUZ6cHFWT0ZpcWJKbTVhUDMzWGl2b3A5VjAvTWhLdmNiNTBaeFVXK05odHIwTzVLSHRHWHI4bG45RllyRUxQNW96WHdKSmpYMzdkYThRU0grVFFrSzJyUEJ4SGVsOGY5Y1BQSzFXbmZVQXN3L3VtMytYZjRZVWFUWUg5dU15amQ0b05pc04wWE1kbWdLTWZlaEdtTSs5UGRRdjRxS2lQTy9vdTJXK3daOWNlOEJoRFhxeFJUbXgydnUybHVTWW12SWRHOGxkL3BNZGVDak5NbE45QS9yM1g3UGRlaXFGQXgyYmh1ejBaWHl2TGUxb1RMODQvQy9aWVo1WmNEZ2R4eDc1K3pINHVlb1YzOGtGdmNCTzRBNi9pT1hHV1kvYldBZ2ZCVVRiMmh0b2l4UnpwbEtQK3FmN2FNTDJPY09FbmZkZlpCcXEyaTlTblRYN0dUdlZHdUhBU21WcEtaUTdBQlBGcjFzS2dGamlnT0h3UlMxUndpelBlNUFkeUlrcHBFNXpVVmxaOEZteGNPemV0ZndiVXk3dWdOb0JxY0YvWHU1L1RkL2I0NjY5SURCN2RWYnRpMzJWbkFlZVNmMXEyVTZGV2VzYVZEbk5sQzlCKzJqNmNpMUd5UGxDVEp6RHZ3WDFxN21VQWxpZ0pteFNYbUdzMnBGei93T0NhTzQyZ2pMMkEyakxyNGE5OWQzaUpKNERXc0VaQy9TclZLR1pMMVJvKzBzalpyZm9nTnNzRlpvZXhWQ3hEY2NIY0p4OERwTTJrdEFqcTcyVjVYWWI3Y1ptWmo3elB2SDRObnZ3N2ExalMzQ3VTWE94M1lTeGhUalFHdmExN3VGRU40ZnNqQVV1ZE9zY0lIUnJVOXYwa1RKTlVyTXZXMGNMb3RYUE1DNGxaR2xCREx1WVRZelo3VTJBTnU4TU10RHE2K2c2YnlleDlwTTh3NkV5K1NuQnRsUFJQUGdXejdpT054TDB6MmJybHhUbVo0aG9peGlQSFNJZG1heDBnVzh1NUJsemdOMnZLY3dGeVhRVkgxQlVqNzJDTlZadjNvUlNjSG9EdmhxenJlODVsNFdTcy9sVVhuMXpOUlZMQ0FkckhDRG5aL2ZqLzVCZzJIWkovNVhiN0J0cU5TWWZrTit6ZktFKzF1VW5lRVR5clBNOG01WG5PK3AvbFA2RFdtSFBodjl6SlYybHpRZDZlNlR5Ujh5WkEyckhYalpiOERDcjJLcXdUNUprZmVNZDFmUERHZDRkTHJINWdYZ0U1amNCc3pYa2ZIOTdKVlBucHUvTzE4RTQ1aHc3SmRiYWU1TGw0T3F1UWMwNHhqblVlUjlFZVB2V0JBWExtbjJrUDNPYnVuMWVndkFIaW51QWNBeEN6allyZUZmY3hqSXRBbnJOVmhWZ2lEUkR4SStNRjZGYVpvTy9ZZUIvcGJCYVg3Y1ZFNzQ0WnozbXZrM1ErYyswRW03N2IzcHppR3FkK09XWm5MYXMvNWpIaUhxdUhsZGVjMTZqeFdVcElCY3Zqa0hGVkFvYURZZ3E0SHM3bitkN2FjVXRoKy9LOU1UaysyTEE1akxFNXZpZldmNHRNWTgxakZwTGZDM3MzODFHMElyWkRZd2VZaDh3MU1DSDJUNU5FcWlkQVo0M2pubW5IbmhxeldXUG1GeWpHaE5pMmhFK28rNTVxNlR6VndiSkt4NWVlMnRxRXBwRUJ0L2VzSGtkV1pXK2lBNWlzT0V5VEkxYWY4dDhTTklkenJCZUw1VW9ZSjk5MDl0aHNhWFJ1VWtzRVhEV0kwbU5WSXpsWU16QVRZaU94TU5kSTRnR2VLL041Zk1xelhwRTdBbWVibVVDL2JUQTY1M1RqR2l0VXg0YjJIdW5jc0pYQVhrOFZtRWwvckg2ZWdNVTUzbGxiU01uK2RyWWVZSko0THpLQy9nL3YrNFRaMDhReDQxMVk0R1lCRXkzWjUyZFlQSHVIRWZTWU10Qi9vM3QxZzVzazFyZkpudHhGZ0RYaU0wakRYZGorWkw3NzB2T1AyY3lpQmpOVk9LWDZ2MnlPL2p0V2xiM25XcXRRbGVTdFo3RUZUaDNWZDNzVFFSTUkrSHZLSEhxZmlSbUIrUDhqSFBnbTVYTzdOVGY2ZEJKSEFYNjhUditEY21LZ0llZ3UrMmxDOGoyeHgwaDFCdWpjSk5mSTNjQWNYRnQyM3Zxai9hcGlEMytrYnpzeWpReXp1UFU4OXlOeEx2UXNxTjJ4L1ZlSFg1N3l4eE9mQXpwWk1UWVBPZjRSTjUxR0w4Y01QOVh2UzByemNISE15dUFqZG1jTkJaNDY4aXhlZWlEUE5hZWEwRDdNdkJReml0SzlIcEZyVVp6aHoyME5vNWFDRjRNTlgzODVMTUJIdEFoSXJrVHp1SS9ZbG9DQjUvODJMZkNxSjc0T09DRzBlclpsSmx0L3RKOEVTSnZocmpPbjNHNXdobGJ6WWp5c24wdjdCUjlhSjNHV2tOVndUM0FqQlc2RzhuZlZzYXU4RmsvMk1lQnkrQ3hicGk4OXlDbnBIdWM5SVlxcjBYYXNCMWxqRGUvWHpKRG5sUHo0Tzd1cjMvOUJMRVZkZkNHZmhZZDFrZFpMcWRNM3ZoTnZlQWVQd2NWK2JzRlJXT3JqV3MxWHpzbEFkYXZZR1krYlEzazlIK0VlS1NiQjJIS2IvL1J6dVR2Y2ZXUmRIUE9iTUlOUTVCMHNManZyYTFQdHdscllLNUluUWd6MXVXdHhEejRpa2NYVDV1ZVQ1T2Vsc1JIL1FYaUtwZWRhRytoYjNKVnJGZkVqTzNleUNORjVIOEMxTGVZVDMweFNQM1V5SDJxWXNGY3AxbDlLSit0Q3J0bldWemkxMXhHaXVVeFV6dUdnM2w5d3REeTlQRG9PcklPOXVnTnpkVHFMd3ZnQmpVeEtlNDNPM3dDMlJhb09Ya3V6dE1aTTNCMWFEa0dSUXp5azFzTTUxY0xHTUk3TVRzMDVJY1poNWRvZHl2OVF3ak1YR0diaVI0dFpwRzNJOFVVVlp5MnoxU1VHN2lLNHYwSnZ6N1dTTW9jVzdCdDZ2cVZPVTlRbnBUMkVPUEhRb1JGMDU1L0NuLzc1c3lOMThjWTFzSnlmeVlIOVA1QVRWdjRNK2ppM2tXODZEUThsNjdvYURrUCtQY2c3WGllajhaRHJDK2Q0VmFybFRHY1A4SUxrck1SbW9lOVBlVlVhVGhhbXJTek05aFZZQkgrRjFRUHRMVVB0Sm9yRFZGdmhOT0svbVpEOFU1eG5DTHZXem05YU1ZYjZqZzExbzl1NjBYSXpCQmZtaUVsYzEvSGRZUnlnZmY3dkh2VEhjOTNkbU1aL3NDZnplSWZ4dFVyaGJOaXprR2RmQmpCREkycWJENVBRZEtpZURkT2FqZFJXNWxkcWZkeVI1OVhBbTEzaDhWejRiaWsvempYbldUMzBERy9XL3h3ZnM3cFg5MkEwSHBSNEg5ak1QKzlWRXZ2UEJHd1grRW55MzNYck5XVXVPTHBuK201eGx2ZW51bzJiNUp3Q1hla3AwKytXblMrcG5RZVE1L0RkeVozMThHVHJtODZUOE43ejUyVGF1VWV1bHhzQXR5aWN6WFNlVFdxdXAzNE1WWXNuTFA4ZGlPL3ZYQVA0N2hubjN5a09rUHV3QU42N3BONnZpUGtZZmM3N3IxVWZ1NkRud090Z3hmUG5zWXZZOTk0VXVCTVNWeGxUM0pUTTllL1Q4LzJmTTVOU3IvOWVzeVlsRitmY3A5MWFvd1oxQVFOZjZBK1U2a3RNRzRPZnY4eC9mczVaUWpWZDc3di9FZm11Y1AvV2tOK3pHU21lYTgzRDFGamhUL0xwa2VrODNYdVdPK1M3WXQydjZCRVVQYUZ5RFIvcTBYWHFra0wvdmNCNEZuZ013VmRRYm1NZkphQ24xUC9UYzRmSytoZjVESnlKMVorRGMrUGxZWHZ1RDlPUkFDMm0xQ2YzMDYzSkVWTEphNlliZWN6UDl4VEs1MCtQQVJvbXdtL1QyRkxReGl0cXN1UmNYdTI4UlQ1ZmwwWEFxd0t6eDJ1bXc1Ly9HNGxkUGRkcTlOdjZ3Sm5iZWI3aHVWWlNtZE5UTFlZNXhYWk00QjRDdHpmeFRhUGhqZlpNYXpIbm5DeHFUaU45d2ZtZnF1cEprdldGZTNBOTFmcTJIK1lqSUxtakJyMi91dmxvTlM2STR5NGdaeXg0UnBwT0hLYkRqT1N5SjNrbWV4OUNybm55M2tEL2svaHIwTXJOYS9tN01CM3lPaUlLVUd2Tlo2VllydXA2cnJXRlo2ekt6UXdyZ2IzTTc0ZHJnWFJLT2Y5azRPZ1c0RndXTU1OTWE2K1FGeVpiVHowb3ZsbUJJN3MzOSswVVdKWUMzeUtlV2JwYVBQOFRZQ3NpMWNpb0h1V2o4OUprZnVmNVd3OExRR2NLdHAram1YWklvdFM1VnkvTjVIdm5EZWFBOW1LT21nQ0cxUjJ5dWQ3T3hDZnZRS1krUVBkYmdoZk9SamFtREZNbmpWeGJ0cC9USlB2aGt6VG82Rm40L1dOOFBXSXZuNXc1Qlg2TDY1RlNIUzR2bjhNY2dsNkxaSndEOVRPbWxmaGQ3Ty9qOUJ2RFZuOGVYMFRkWHYyZEdCVDVldTRmMnFQOGE4eHdRNTV5cDQyZTl0N3pmcnVBT1dLYUFRSjNpOGE0TXZ3ZDdqb2toc2F2VHVPZmt1K3l4Qzk4a3NmSGRPNHFXbUwxOEZtNVZpTndoMnU1dVpaTE9VdlN3Q2JGWTNva1RqUmJXWFQ2T1pFSEU4NzRUOGk5YXVUcS9aRytxc3JSK3lOOTdidCtncXMvSjJtWGpVbEUxK28vTk8rUTRmaStVTnRGMmo0Q1hGV3AxM2hrV3JVUUJ6QXVQOHJqM1k2SzJpejVXNVUrcjJvdmZhVEVQYk9WK1ZWNTZzZDZFcFNIdkgwQnI5ZTFkNUZyemZ3UlBXZHlmUjZZVVI0bWZtb291RHVRcUFkNkREdEwxbXp3NlA0aTdRTVlkRzAvVzIrVjR1V0dpR25WRkROTzlOa1dZVmJvYnRKWW4rZHBtdVloWmQxcnh6QUh3bXJYWkkxbmdlbHN2TkY4M1RPZHJhZTJnRSsxMEExNnVxWmxRN2xaWkRHTG9CUExjTXVYY2VCY0N4RDhkY2o0NHRuZnhMeVNQYXVreG5KOXYvM1pOVDd4ZlgxT1BOa2x1Zi93WGx1ays5R2cxNkRQRWkzOWdqT0w2eVJCN1E5UHVYOEJydGxFMWg0b0o5NG54UFNxSEk5YnYxeXJrSXl0cU8rUnZINitEMlh4WlZ3cld2THpDbDVjMFhMOEkrdUhWSk81OG93T2dmdjNQL1dNWnZkVHR6Yll5Yi9IY0RyR0dnUHZnelluKzZuRUVVeHhNWnc3ZzlWbWJ1b0J5UEd5WGUxdkRVYys4Z29OV2tFZlVhZ1JNWDJFNk1peFBLRnBWTThXMTY2SnlITzYxcyt0NWZ0WjkzQzF5T1Z4Y3Ywck9jN1dPbm5iSDFvVHpYeVgxcWxyN1JIRFNoakhjUjdMY08zQ29wYTFpbjJrTmNLRnMrbW55YTdmekw5VDRrR3ZXamZldTRVWkxmcDkwQStCMmNzdXhjL1JHY3VubDBma1QySGFVcUtLMmQ0TDY3R0w4bk8zNkxYajFKbHp2U3AyM1VkeVpjMDg5VTVNYnp2U1BkVXVacm5VZU1kd0hrcVljN296TFNqeXZoWnpQdU0vNzZORUx2NXg3U1NjUGkvWkRBK1ArMWQ5TmxjZlpyU1BKK0NZUmlTdkR6T3FlZWtoVGFNenN0WDFHVG50VjlpcmIzUnVmV2hobVJseXc5cGgwem5LYUJHT3U4NFVteEpjbFhVNXExQnJmaGRIRG5EMTBsckV5TFYzbUdvVVU5eWMyWmtFWnVzWTBkZ1dNRjB3OTJ0YVNXQks5dXpKL2g2Ui9OUmUrZXJUQnZwWlppdnJHUkJ2SlR3bjhFYjVmTVUyM3h0TnErR2hQY2w3ZG1HYUxPUjRlSjF0aEJwU3VwREM4OHJaQk1sejBPRFJ2R0I3SHpuWlhmdFRSbmVwL1R3Wm13N3dDOUhaU1h1SFU0M05nbjByN1dHR2dacVR2UlZBLzNFNDUzZ284dG4zMUFDYzFHbXZwOGpmaSt2UStYRG9XeFo0NWtXeTkxeGJIazlVMkF5YkliT0pYNTloa2wrTzJGejdpUG9kNmtjK2VaN2EwQlBRSVZPZE5lT0kzR08xd0h0ZVdsK29UZFN3TTFGZjd4UHhSaUltK3lNenJEK0U2NUQxU2ozWFdWTmR1VFBia3AvN085SC90MmMxZUkxTW94R1pUb1pueTRtYmJBcnRmMk85OFViSzE5ZDJRM05ISzF6OC8vay9yT2ZQbnVIU2QzN25FSHVwczY3RHRWenNQeTNHeHYyemtQZjFTNjV3ZmFyRFZ3OVpDZTYrbnUrRElyZW9yUmZCLytlUUdNMEV2dDVWMU41UFBIUlk1OWhFMURqZFkvVnM2bVFOZTk4N2FuMU9YMWs4MmIzZk9ZdlZWUThkVmo2TGd5WHRaeU5xakVIdnRiem4xeVdieklEWGFJcWJ3NldrLzZCWXN5bjBEWmRnQjFQdGQxY1Y4a2luOWZ2TFNQLzJlL3Q1R1pqRzhhVnJKOWowdHVSOGVUT05xWThPeDVlQjlCeHFhazJwUnQ3RjY0eWUvNnYzL1hsVkhSc1F2OExxMmRQbjQ2czg5MHgxanZVd25XZndGNHFYSGxhZVFqNGYzNldKd2VOTTZNMTFnVjh2QVo0Z3hzbEU0dk4rM3VOMVZzUlhoMU45ampOWnZxeWNYNSs4Z3gzVmFITTIvYW51OE53QWwvcHp4ajQwRHl0UHBYYWN4d2dkWXpDU21tZXoxd0hvWmIwK1dJdWhmTmE4enNaU1BxRjB6a3duTzdmOTlBL1U2R3hRMnRtOHo1NDNQNXpXZnczYTY0M3JiUFMrczJMbjBIenJOclhubDB5SlhxYnpuLzNqdC9ubjFFVktkbjVWMCs3UHQzT2FOOTNIMzkxYW4yaDNaVFF2QkYrMklIbDBDSmdvUXp5WEdsamRKSGdhSGVXNGZWcHJmOFRqelQydFdhanhDbnJhSThiN1psSmRVNXFmUGpiK3hNaDRlak9kcmQ4Y0xuOU1uelA3elpQaUpReVE5dW9qYlJHWkUzTEdmUTRPSHhsUEkvWXN2ZS9lWDFaWEtIS3Q5VDMyNVRqV3E0aTVZZmxuMFc4VWNtVTI2OGp4RGkrU00vUExxRHZjaDhmbHJxOXFPNmhkcDhZKzdMNXVmVGVPUWROeHBPM0NOSHdzdjNXTk9WeW9LUXlXRDZycGZ5aXVPWWxucU4vZzgyZkFlOGY1TFdsUGtlbEh3My9UK2xjR05VaGFPNnJxa1N5Y05mRzNMNERuamdGSDFVLzVkZVlUYStwTldNd1Q4L3JZYjIrTmlhWFErN0t5T2Z4MzZmc0wrbThTTWM5NXJFTjkzYXIzL1dueTJwN0xyMVArN1B0SmVCSVBVRndweVdldFkyRVR2S1pIYTBMUzlSR0tSNFE0azl3djJNM291ZlhiNkhraFhHUFI2eDYrOWRxZFVqem9JWHZtdS9hUnhvcWxlSElmSVdzZElIdEE0NHhxSG9UZnUvdEpPZGFFdXNmcTVaYk9LSW9XbEpOOU9NSk5wM0c3aG5ZSDV0ZXdGVitOS0IvN2VmMDNnOThjbFdhUCtPeGhmbTlzUnBPY09hRHB5UHpOdHRkSktDN1FGTGdFT085NndZL0YrWkFCNDRmVGIxVTlwUjFHeGdwUDJXOVNYc0FaeHc4L1V1K1M3WjA3K0RHZkZ3Tm1ON3lIalROOTQ3bTBEbFRxYjgyV1VDUG0vS1orVzFuSjhVMDRSOS90VFY0NEp4enI5NzZNOXJUV3RIamxuSTA3bk5KK0JvdEoxa3dIYnZ1T0lDWllQTEptT1diMTlSRjZrcWxaU3ZrN1dzTm1PY2YrMGRvUTRFdnU0VUMxc2NyMlNpYzVVa3k4TTRjWlM1aExpbmQ4WHBkeVVMV2FlRXB5a1ZnU1Q2bC85UkR3KzRyNUVMazJyL1BtTlhDTzd4QzRoYlBJTk5ZMGg3Rld2cHBJMU9xa3NRNGI4WG5sYkNLT3lYbis2SjRDODUrZnFGWEJ6aC9hVTVwaFZkdENqN283M0ozMXFHa3RtYzQ0UUUweDRmckl1N3pIUUhMSmtVNDFFdDBlTytOT2U5MWdKMUN2b3BocFIrdVpsaGFheGpHVXozMXptMkh4eGd4MGtOVkRIS0FHcmZ1bVkrWjN3STk4dG43Z3dFZE9SczlmaWttZ2RYdyt2M05oZlpsK3Q3eWQ1VG82T3p6OVBDdzR4U3pZZXcvWkgrTUtGSzVUOUJXaFZuOW1XelY0cXphZUd3dTVsWGVzd1dVWFI5MWhFcVpQWDN1R0p0U2ZZOXhIdkdiUStEZFM4LysvK2kwYmZEWW1maS9VYzJ2MEFZcjk1NkhENEo3My9ERyt2VXNZOUtJZWVHRWY1THcwb24zMTY5eXJVZUpDWGpPOEQ4UDhPWnZUUFZiVHBzcHJPSDArMlBYbkZENlZrK3hTelNkS2pYV0FobnhXN1d0ZHJqVVNRd0NmdGZoT3lqWkplL3hwcXhGSTltaDQ3aWJtQWE3U0VtcmZ6dTl1Tm9kY29aeWZpZlZ3ZVc1Zm1nc21YLzNSeGV0TWZwcys3NnR6UHJBQmkyRytKblc0dC81Z2pyaHlUblpQejlvbzE3WnAvWXpPR1RIOWl4V2U3amxuYUJLNHc2VVA4Nm5mcFBWeFFwN2pwczRhTjBOV2kzNmFPRHczUUEyUkZ3aHdlVlR2SVJGakJIM2NrYkVEZlliTkpNRUxHY3h5TGUzMms3T21wOWh5L1dEaG5IbGE5cFg5OWpkRnJFRW52LzgrZi83WmR4UThHQ2tCUDRmNkNhdFhqNWFybCt5YlhFKzBQdjY2Wk9mMjdLK3JMUWw1MDEzMnpXdFR4WHd2cTkrQUwvT2IxaTV5ZGRDckZzK2x5R3o5OU5IVElwVGoyTmhobVBXRGVKUDFSemtuVTRkaElTaUhQWEFXeU9odC9BRTlFNHlTclZEUFB2enY3WDFJNDBzM0xIOStlUkJtOUVObitNblp6ZnN0RzlBek02MkU5WmxCVDRaeXZJTk9CZnkzaUNOa2RSSzVtbUk3Rm11Qy9EcXJYdHRMZXljMXhONzNScXZYamhnK01GelIveTU5bjkxenRSODVQOWRaL1ZhaTEzeXlUdnllMTZkOVhaWTdVdnhYVnRoRXJoMmhEaFA1V2tEZWsyZjFhbHJEaGJwMG83aUdsVUZQUHI1VzJ6NnJvWmJyeHRVOTl1N2hXNjhjVjBHTy96SzZ2dVlVRSt3Y2g2NlY0YVoxcktrL1MrZWxYTnNJRjlZdVhQQ2VJSjk5b3JZWXBzN1dONTJzWitaOGY1T3c2Y3dDNG9jcmZLNG56RytJL1JNcERtaEp2MXJIei8yUjNJejgzYncxblFidzR6KzhQczU1R0Z0S1pCNVdVRXNsOTlqbC9GeWI1TjNsL1FvU2IzRCtSckZXSGgwRjdIQit6OUQ3N2F6ZTNocFBhMUhMaHVMTytleGNSUzNqVm8yZHptSXByTGZVd09vM1BndTNsWGwvbGUrYTM2UENiTG5tMmp0c0hjYjV2R2ZlZHlqV3JaZ2hQSHBxbkdEVTJRWUxld2Z6S3RYN2d0ZUEvOWtqTVYxM3FNRThHZlJIR1hlY3FWWEdIelhXUStSR3FZZTliMGVuUENqQWFSTWhJL083RnZCbU1zNklHSGZMMml5OStUQUp6Y1B1SFNrSlhneDJSWDlXYWVLbTlkTjNlMVc5amlWdTJnMDJKNjlpOWFCZ3hQbFJqRFUyVzAwZkRhYTNNZXlTdVVPdFh2QWZPR2NsY05qVTlPOENWdzNsbFFtNzFzNUxEd2wyYzA2a09jNjRCdHBoNTZscmtWdHBYZkZ1Q241THlrbVNZUE5jSndOdzZhYWorcTRGdXFYNFVUTmNmOTMzdFF2VHpScXJ4cnp1L0xxanRySkFQZXc4d01XSWVSQTlnNGtQSFRLTk0wd3hYZFMvVXc2c1QrR3VMdTVwd0hrWE9rem5hVU4xcTFzWi9QNlV6NXNBWjl3OGNPMUdnRFFaL3NBVlJzYkM1MmVWYWUvd1loZ0hDRFFWWVphQjQrckJMcUF2TzU3Z3BqV3Y3Zy9Vbmx2bjkvSlZUcXRXSHBOMEp5OUt6UnpyY2ZpZi8xU09jS2pORTV1UnF4WFZxQ3ZkeTFNcitwOWtHNW5Pd25kN2YrbDMvNHRudlNaV3E0ZzNFNjlwSmRkbm9tL0ZtcFRiSWN3b2J6S2YreFQwQUNqSGdQczZFVDZiYzNWZVA0K0dTeDhsR2ROSVdCZThjbHkzdlhYMFIvcFAzOVViWEJQY0E2MVVaUmRCcm5aN3BxYlNCMTdQTzkrNDFpRTdWODZlcjlBTVl2ZlFsbmhlZWs5SHJnbHhmVjNrTVRma25YcnVNUEU3UnFNK3o1NmQrY2hvK0dpb2kzeXIvQm10NWl1L1Bwc1hTNm81d3dRLzVBTW5sTklJNUdla1pYZ2pSUjZJMmpIRFVIVzJ2bXN4M0VsWjB3YmlTNFB0RTZiZmtmTmZDZCtycnBkSTVxSDUvclYyV0QwazNrMzhEOTBIOWQveEpnbTdselg3QlZ1R1BCMjA5MHQ5OUVmZmYzSzg1LzdmeTVod3ZqZUozNEZyOXR2NmtaeXJQaHBzZXgwbkpqbGVRRGtTWkxqbjk1RmI4TDJFWWs5NVZPWjRKckVqVm0wRjR0c3EzbVRwMm50ZGZxODZtT3VIMUxXbDRpSDVmRjhLcTd6cG1ZSnZlbDdlelo4bmQyN0x4VE4zNTErM3p1bXI2OUdnL0hwaVBIVGxPcUhxWk9ROC9ER2x1dUwwOS9WalpMWXlWcTh1L3gxWm1lOHlyaTd4Zk9HMXIrTnk4dDVzdkh6NTc3Lzl2eStMSUgzLzhxOHY0YzlvL1k5ajhMN1kvTnltZjU4dS95Ly8vMEVVTFJmcnYyZEJtbno1MjVjbzJBUmYvdldsUDJwczJxbXhEeHcvQ1JjMjNjbW1zUStROHhTWnpqWlVvZHF6RFk3eGtUSkVlSWQyU2xsRmVoMWJDWnZESFhhc0pGUmJTcGpheWRCMDBnQnBLL0RpazlYR2Q0Y3hzQnREOWF6TUtwRkh6RFJieTdCNldQdHViME04ZUQrRjNUQ05VTElHbGpUNGJlRWV1OTYrUCtzZCs3UG5sOXp5cC9wWER6SmFTOEdJbnZaaHBoVi9HMmtydkY4Qjh5RzhRVFBLY05QWmw3NEhuMWxPT0NzTGY5T01KWE9DVWdPVWJDS2s2T0I1MmIvRGJ1MndkVEVLVm8wQlJGN2FLNG5HMkZ2ZDQ2NlRlV2ovVldUZm9CR2FkdVJ2SGxnSk8rVjc2SS9JZlVJazk4SW50SEVhS2RnMHNrdlBUcTRWcXZZT0xMRWpUQWNDb3J4UWdXZnZZWE9PTElKTUl4dW9yWFdFRkdGS29ER0JLbVVDREVWZmUyM3RTTjVwNUw1dVF6T09RN1hZNWVDZDM1YVQ4Y25mcjNpaFRjOWNIYkdxQWNMaHgvUjV5NWdyV2NWVXkzemtuVjJiS1ozZWNlMWhISFdkWTM4Qmxhb3RZMi9kUnFtVGdkM251enkzTDhUWHJOaUpselBML2tqL2Q2aTJ0bVBLN0RucEwzaTFXcHRoVmVPVHhVZDAvTFljdERYd2FyKzlOYWJqMUluOTduejY0alR5Kzh0L2l6SHU5QXdyOGRCUSs4QTlyRDNYYmd5NDZueUhzbS8xRi9uK09sdmpZYUdLZis4N1BFYXV2ZmRGOXYvOGVZZ2YwYUdxVjdCYTVKNStpdFhXMmtmRzl0cjFNWElhSHFLUmVoRUZhK01BVUVmREdMdlA1ellqcWszbTNscGcwdUwzMXZVT0hqcnNBN056NEh1VFZlb0xiMnkyeUhQcDQwNkNYaTkyQzg2ajJ6TS9BbXh2ZHNORGh6VXdxSGJpQkp1Tm5GR1lxNVN6L1Mrd0RPcHJ6eDJtdUdsdHJGUEZ2cXZNVXJjcldwNnJyeHkrQjJiblZRMVpKb3lCbzF2NWRhYUE0bC9oSW5MTi9RK3crQldzbUduT0pKUTYrekIxanNSSDVnemliQUlzWjE2K0ZKa1lqQjFqOFRvSjFYZ1hnY0lPT1dQSTM2QWJPY05xdEEzY1ZlTG43OU1RMGFsa1RVR1JDdFFWWFd2cm9iMmcybXBjWmwraEtNVE1SMHp0R1JGL1plOThWVnU5QTh2UXJXeURLemtsV3ovOTlyVm54bzJvcXg5L1RML3RmRFZwOU5QMVU1aHBLNXkxWmxoVk5oRTVZN3Z6SFRBK2RxMlZ0M0FhdUdrZCsrb1FHTVQ3VFh2bFp3cFQwQm9tWG5Pb2hPbDRSOTV0SDlHMXdBczJWWklxODE2ek9NUFBPMDhWa2U4MWxqRlpaRG85TjNOR1h2WWJPVnVWYUFlMEN3enZhRFIwN0RGRVpleSt1ZDNrYkd2azMrRGZyMDh1ajJsRWxvVnNnaVZBV3VxN01EVk5zdXcwVEZ1YlhNRXVIZTZ4bW15cFdoRWdnRlpRdmU3YWlwY3F3TkJEcTE0TzY2Qit1L2liQTlYWTB1NFR5WlNjdlc5ZVYzVVlvU2Z5K1kyUER0ODk5d3BxdHFQc3doU1lMMU44WEU2QzdyQVJkbCsvOXJQV0luQUhSZXltMmp1TUZBV25TZU45Uk94SUkrZkZOSEtIdTNEeHV2TXBhL3d1VkpORkh4bVpwOGFyQ0pDOFR1YVBXbkZvempkZ2J5bW9uRUZjaU5GZ0J1ZUErN3FCR0tsN25xSGN6amowa3hpeFRsYWdGN0ZjUlRYaHpOOG13UGdsS0ZFUlc0VnFKV2RVekgwTm4vZzZ6eGFxcXovTWYwdFg4Z1k1Zy94cm1aVVhwZ2I0Vk5uK1NrVkt0bE9SSys3VlZXT2x5biswQW5VTXpFNW12M2xmbjVadE52bTVuMFRFbDFKazhUcFhLRVJHZzJUNjFRaFNQZlhkSVRrLzV5UnJCdnVyNkY2WG1RRGkvSjZRMnRuNGdPUlgvbW5QaHEyWHQ5dlQvbld5WW45V3J5TkhGVnNCeFRBTDNwYkFzdWVyQ2ZGeldyOEpNZlNPMlVrSktlR045SWFId2ttbFFpUlhaR3h6VnJZbndRZDhJN25KTnNpQXNTa3VXSjdsMXZkMEN2NzErK0RwOXVmbFVZWW43MjducWNrM2R0OHJjdTRoUlF0RHBmSFRrbUVycmV6c0ZQRkd6UTU0NVRTVkVPTVVUSXVtc2VpTFNFUE90QWF4aXczUHg5K0ZvSEMxOGxWdFI5Rk5kTklPVDRWSjlVeFF4R3pyVFZaMWQ4WnpVQjBsY2NvR09wNHlrMVRkUE5hdjgvNFByN05iRS9iQVNnTHgwbytwL3Y1aWxKSFBaMndjR1VVODM1NjBrYXk2U1ZTcitoQ2JlUzhmbWFZL3F5eTVmb3pOWk02UkxUZCtXMFFsNXJaSUs5c2lxaTEvN3p0UG5jUCs5VTd5MjJ0VEYxWm1jTFJrNGs4aEo4K2lydTBHN25ENTBnNFgzTzZzTEZ6UmFmQVNPak8vcDVmUmMycmRuRFNtNk1ROFQ1NCt4NytObnFlOTZmeWEzenhsRUVqOEtVZXVnbEk2VjVKUEFBWENGR0ovWkhSQ3hTOFVZOG41bDNqb005Ymk1UFBJNHZhMnRLZnpyY0NzdnJTeTZKbDh6OXBMdmVzTTJJQmRPRGNaUTd3MncxMW43by8wdU5jZHh2NXhUUmtVaWoxSlBuT01UQ2UrenZMSUVhZlBpNTdMbVFxY2xPYjRWaU5VUUttSzNDdTNvNFhGRUtZbm4xZThCZk9kQlZzQ1dRT29FWXlBVVRuK3paOU9GaGE5eHFxZjV1aUtJMW5MSDlOdzhUSzZ0QytKLy9OWFlDUHplQlUyU1p5WnZBWklXVjFWNUxtZ2puajFHcUx5NE1MWmVDbFgzUzJVMlVONjd2MzBrYk8vM2wyRVBRZjFSeTgxWmtHMm43eStQWVBhVnM2cWQ2MkxJTnZOSjdtaG1Xd2kxUGphK3o2K2NpL0FIclBDcnJNaFoyMUZCZnltWXUxdGh0eDZTTkV4dlJiRXBJSFphdEtwV29zanFIZU12WXF4TVZxSmgremxTWGZxakZsT1pDZWtQcERtN1A3SlpBWmxzOGlud2dYV0JXMTN2ZHRBemlHcndaV3V3dFJSQXhmMjFiclh0WGYwYjYwMU5xM1lVOWNUYkRveGROVE1wTkhyT2xBSHhHbDBYVVZadHVzcnhmNTcvaTZzUm9rMXBSbVkzeWp6SGxuM1VhbWoveFdZRGtaMEl0cEhBMkRyaEFtVWlpN1Faek1yU0xEOWJub0dZNFhvM0dZcmxtTlNrR1AzbFk3ekpaZ1RIc3JteXhrUnFsQTF3cFFlaVNjNSswRE96RUJWQXlZVUJRRDF3VjI0R01ZWVVOcXRMRURSNm5hM1dJWXBRWnE5ZDVNekRUOG1ocGRnNjcwSEJmOGZ5SVR3VUhiZXV4VVBQcC81UUpLTnR4WXIrejFNQjM4QSsrNUpycVcrN3BkL0lyTkJmYVNweUFvcXQ2WWZaeks0aDNuaHdsUzB5TVpLWW1DcUtzeVVmL05lUzdtZlVzUTBrdFB4RDJNdStBQ2JiaDEwWkcybWdnK3o1ellLQlhIeVRvRlZUbHp6ZmNuR2FEeGk3YXBWY2g3R1RGREZPQ0NENUsyY1lDeXpPNzVtZjVWcHRKTnB4SnJxR3g5akhxQnhUVnpCK1BJQU50eVJKS09BSkdxc05vdm9IOFFnVU1kdjFtRWIvVVB0a2VZbHRWVmdQcE1oNExHc3RiSnhXVjFHZ0pvc3RYV21KK293QVB4aEUxVXlFLyszR1ZjbDBZbjNUdmovUVF5cmVjM3dDZ3NvWlQ4dFQ2VlRKbEZXQTFpOFVHYlJNcXM4WTBpOTlmN3VuT2ovd3hsVmVaekFhdUtVQllBeUcxaWhDaE9zaWQ4T2FSMTFkSVVkNFh3S3YzVDIzV1FrcWpYQnIrZVlxbXZuMExuLzQxZ3I2TXYrekJWaFRZaTlpYy9OQUN2ajZsRHpvK3RxSlNGVlNXWU1qSWY0T290bk1WM0J6bGtOTUJ2a3VsMWlmeHBnT3p5a2FaRVprLysvcmFoem51Sy9MazdJU3o5L08wSjhRa1JBcW0reCtyVEpsVkU1VHVlNEpENzdaZHhvL1NnVXJxL1Z2U1JqNWZNWW1XSmJYRXYxUjRxQzA4Mld4Q0o5NUs5OGRKaVRlNEJwZ01HTmlhRUdUTnpVbmhZYWdsSW9uZW90cHZicDlJNHdIYlFMcC9wM3JHcHBnQ0xiYy9XQ0FlQTZzeStyYyt3NWd5MG8yK0pwaGZwaVpVeFZ0N1pUVEFseDllWVE4Sld2WjgrTFZZMnlIZkJKZ21LNjVPVDVuNm1pVXFHaXpYczdVNjY4UW10NUhFK3NzTFZvZkdNMTIvL3F2Nzg4cjI3R2x1RGoxOERDWmpyek01VStsZFlWZm5zN01KYmRwMyt5T2pDdnhhK0EwUVQ1Sk42WWx6QUZxUVA3RDliaHhtU0VmRDFGYnNMejNBL2wwMjRVM1Q0dU1HQ01lV0pGV1d3OFFUMnpJMHk2VWN4WDlZUVBZR1VyMmNIazFPbUtmVkU1MGRpeGR6ajFWMzVEaWNOSHh1SVV2MW8zSGp6K2VmRmdpKzdWMUZqWG55Z3F2dHZyRGttOGtBRXVFM0FzeWlwczJtRExoWDJRczR2czRZZE9RelU4MTFyNDduQWdvMTU5bDBxY01ZekRORW9pZzlidUdRNHlWN2pPZlJXdDdXOTduU1NsYkUvN2dxVmxGQjNaSEVXQ0dYN01BOVljNkF2eG1tUWN0Ym5TSDJWYzREWW45TmJKbnF1c1krUitoTVR1S3VDMTRIcUZYeDN1dktZRDAvMzllam55NGZWN3IvSEFLVVEyRVdyM2ZYZGVld3F4c25jQStCLzZ6Q1BWMFFTV2w1KytPNGQxcDc1Mm42OU5mNUhFR08xUCs4c1RKMytYSEJzUjc3QUpPTEFaVnBVOU5vR3QzaCtNbFZmR21QRDIxbmk2dU9iVmZ0SFprdmc3elBTeGFOKzhGMXM5TlZmYng5UlFkNVdaSEs5VS9uM1V4Rm1aSGZScWJ2M1prMmszOFUzWEZkUXJjRTE4eHVRaWhwYjFoaS82UExNMTVkTnN4YVF1M1RPdno5VjQzREg3WFpyckVIOWVNRWlGYXU2cmZvYjU1NFk3cU5Ha3JZYVFqOFE5VTB1aVMrZFBqaTBnZnNsV3dvVUZmdEZMblpUaDdFSFpJWEF0RXJzQlRoK245Z3BmVXYrVndmbW14aXhvT3Z1cnNkSjUvNmp0SWZ0bkJQRTAzM1BGeEMvRi94aHJ6R3JueFRwWnNhZHVsSkNxUXU5Q05XbmdwcVZkODdHeWNSeGZGOGZWRjJGcXpPc3lqUTFPdno4cXNEbDhiWEptQVA0TzhsbUx5ajZFRXBwUjVxRmg4a2dGREtaUThXaEYyZWs3aVZIdVlTL3RXRm9FZFovOERBRWxHb0Z4TFEwUXNENENxNTdmZFRaVVpjdEsvTFNWK1hKS2JpUzN6M3lJRFZxY1FYL3VvNkVpMXNRbDJIUmg1c2h6QjVTUnBKWUtsU1NEaVduSGtTdlRuNzFrajlUbUJxb0JhdGxNUVZzak1VcHVqOTJJN0ttR2h6YUpES3QrRFFYcmtlOGFKT1pveUNsSTJFdXkvbGhDL2FBLzBoMitGMlN1UFRSYlRaektmMzZjT2pDTlhHMUxkWlZJWUQ3dkhqV0xqdWNPNDU1Snpza2gzeGNEWjI1ei9ObWMvTHVYR2tkeVBoUzlXdTRuOTFLS0Vqa0xXVmRYdmF4VjJtZWgyVHBHWnBUNTd1dU9uRCsrKzJBVnhQcnNSSCtPWXFDWnpCL09rbUFlRW44eC9DMXlCL2ZZeHF1UC9NWWIxQnE1ZlVTZ0JsM0NGM2FkSTFXS3kzRTRVM3IyUHN2WXhod0RBeDNnbElGcHBGK3lGeXZ4emVUWVYrM1lVK1Brd1N6a3RURVlmeEpqOXpwdy9idjg5SnVacUR4V0NCZE9BajJORWxaS2IzcDUzR2MzY0ZQZlg1dVZ1ei9IcC9FMXh3ei8rQ3VjZlNRbVFETEtUZmV3K05UM09kR05lV0NKV2wrT2E0YzlhQlJyTGZaaCtheHpNVmNBL2xkcW56Q0dRNDd6NWZsRDAzY3RPdHNIREtMT3ZQOVEvMVdIU2J6Z1pMaHh0cTl1NGlUYkRjcnM5QkJWU0gwZUlVZVB2dGVMODRkZEp4bTRZcDNXWDRVTHU4RVluK2NST2lRK2VSOUlTWEpsL3ZUYnhGTmJtOUE4SkZGVmpGUGtONkNZNXdOT0d4aGFiNjRkaVg4eE1oby9waEFQSkgwWDlzL0xJOTZ6RDh6WXQxbG01WEhGZmt4aWkwb1dzUE96enZSUXNtWU1ZQkNYVU1idUhtZmN6dG5mejlmUVdPRnFCdk5qZ0xRWjM0dllORWhlTE5hZEtwbUVQL01kd1AzVXROVTMrZ3pGak1qNU0vRTQ0UGFNYVIxc0tkdm5qNCtUYUc1NFZ5NjBTQm9RRy9NOTI3Vlg3d3piei9jd3c4VDhmL2IrdFVsUlpWc2Jodi9Lakg0LzduVVFLTHViR2JFajNzSXVVRXJ0S1phY25uM0hFeVJZb29LNjJpUHUyUC85aVJ5WkNZbWxrbGpXN0Y1ejN4OVdyTmxWSlFJNWN1UTRYT082SUo2T0hHa2ZadnM4VHhmQkZjTCticHNKMU9TWm56ZXN4Ry9ibklMbHc3Yk9lUlk0elVZZGxSTGdhbkNpeXRrSGorU0V0OFNickdienpYTmhGb1BNWjdUbkU2K3dwVWtrQTVkRUhNajJmWlVKZGFnQkpxR0FZbFIzcUwzZ2VOUnYyMnVCdXNDbW85dDdYekZqWHl3SGZVSkt0SzN4OTBPY0N3dlpVczI0NUJKdmdNQXNPODVIeTJ6M3V1WU1GTVlnakgrdlR6MjNuL0E0TUZZNzZBb3A5QlFzNW1IYm4zWGwwajdiSTZYZjhCVXpDVE4xaXhTcm1vV3dKbHR3Yld6MFQxSUpEeHlCM0srbVhTRERUcU1uVmJwK1pseXlqVHduTGV4RGhuaVNuNzJDdVFxZm5zV2xtc09qMER4QlVjOG1mWjRTNjMyWTJ2UEE3ZTA4V1o4Rnh1aC9hYjNoc0lyU20veDBEK2VqWjFsRDg1b0ExUDVnSGhkbVN0dGE0cmNleFBQclZOMGh3NDZyMUl5NW5PVHpyM0QyUWY0ZzRpOXJ4M0kzMWNyRk9Ca3U0cGhLZWVKa3hPVi9ITGFMS1hwek0vZjYxaGRUV0FPVjhIeitlTXFVd3FNa1RHSG1oM0dpYmUvcXY4U1lOeUVmTFBFQlhzdzlrM2xGM2xsWk14Q2VHMmxiY1NpdmEyS3k0VE4wSnF0M1VyOEYvRlhHNGdlV1V3YTAxb3RqY3poREsyYXN4T3hTQk1OSDh3ZTVDVE1Dd3JqREoraTc3RkJLRlJjSys2UUtpUGE4ODhRcm5WekdMTjNBbHYydHVHZnk3Z2plamN4QnZGR0V1QTh1YkFZeDhrdnRtVUkrdGg3NmpuNkVzNWFmSHdlOHJ5VUhEbkIrN1FqR2F5Q21VR2tjZHI3U3U2amVQMHJ0T0pUemZ1c1daWG10ZHg2bHljd1h4UllKWWFQNm1lZjJsLzROaWhvRHhZeERPVTRvN251SmxIQ0NaTC9oT3crQUZ3bFQvUmkwcERXUzFUM0I5M0NLR05XK2x0UU5YT0QvbW5QOE5LVG52TENTSElNT3lvZUhwSmlwaHpWYWtwb3R4YjYwNTBLemc1VVl2ZUpNV3FIRjROZ1RaRG9XT2hzTC9xK3F0VGlwL1Y2Znp4TGxheWhxVGY3S1V5eUJlT0ZNYmE3NExKZnJhMUJUSlhQODFMYXBEMlUreWt0SlRsSzlkMnk4NTBoL21Da05MdWJiTzJLMVVzOUoxdGhlNjJNRm9hNEdtTFFUQnZYY2gxQmMzVDVNMVNreTdBM2Z4NmwrOXFlSlIvWWN3YTh6UHBqVXpyb3RMZlBvdkZwa3hER2E0cmpTM0hpZ2FwWHZDZnk5aXpDMWovZG1teGZCMzk0ZFkxb3pudkVjcS9uOVorNXZmQTl1djdwL2NZNS9odHFQNzhaN1JEaUFDSmFBeHBkdnpsYUtVY0xQM0wzanVvVFFtOWN6N0pNSGJuMUZoVkg1ODV5UGdOaWVxd2NlNGxBWkZOOUgreHhDZUFicVc2QUdWc1FYVzNHZkN0eUxtOG8rUisxM2gvZGhzdlViQWpXQk16YUE1QVA0SmRKckx1ZVZSY3lnYmxGN0RueWxSSEZLaS9IKzhBWDZ6TUExT1R6bk56aWx6TE5jUnpsL0tPVmV1Sjl2RWNWaFlsOGNYT2Y0cUZUNDZkTFppV3ZmVXhWTC9CSUtBcVFXdm1XOEJwZnhnUFZuWFFiY2RibDREdFEzNFN4cTl5alhqTHFGdkVMUnlIeEt2cTl6SE9UelZTd005SkVaUjBIQytFeUd1UkxCOEM3NUFlRCs3TFlabzBXZjZBVWtJajN2MnpEYTBQdlJyY3h6bXNlQTR3Zm5zSFp3UDh3WDB2ZTFRNmxGN20ycU5jSlUzNFl5ZWYvQTYwUG1wNEFuS2NlcFVvNFRwRUE4c0JYQS9oT3U2NXluR3VlRlJNV1QrR2FpMm9mYVNSNTNjRGF3OUp6bUFuaXhXcHJwcy9vRTQ4ZHFhVDlRcWlwb1N1WUUwRlNUUXBrcE5vMm9TcENtQklhOXBlOUFHejNOY3hYR2dnY0xZbjh5MzlpMllpODlKRFZpZGZINlViMDU0M3d1OUVQc2hmRlFrRHcwN2hpeGhCeDlTODkxZUFmY1BlQVlaQjQ0L1RnaWlsaHozOFY3ODREUHdDbk1RcEwzVzdJaGdkN1FDUFlmNFFnaGZENVRMVUd1MWhnWFBObFZaK3ZHYzJOdXRxZVg5WS9ld3gxajlwMjNvTnh0VDFHQzQySGE2L3VZZFpGTk1pdnBXRzJtTGtYNGwwcGMzMlR2dEpvRnQvU3d1U2ovdmNYaHhFcjdIUEJHWk40YXgvdjJISit4UXIzTEorRGdvanorVGVBcndmRkJONVd3ZndhY1lqY3R2U09Ta3loMkZnS245cUhaK2ZhRTg0bHBycFRNYVd1VXpoVnA4K0FPbTVmZVBWejMrM0IvN3Ztd1BjTXNJRDRYSUhhb3J1Y1RWVTdvNzVJenBlQTRLckQxUEc4MitSM2xxMDc3U2MzYy9qcHZBT1VaRGh4SlFpL241ZzErU3A1UXlSTU1lQ0dhUzNCOG9pd25YWVNwdnNIdklIQjZrOEN4Z0o4ZisyS3dxZFNpMk95Yy96Ni9GcHo1ZVM3Q3RFVkE3WStkYWR5NUoyREh1cFloMlpJOEdYanhjUndBUE91QjQ2KzhyUFFkRThyOVR2Z0pZWVlqd2JGSE1tNWpPNEU2VWE3SVIvcXFVdUk1UkltWWN0YVJHTU1nODg3VmZWWGFiNVBqaE02NmtyT3NVQjNQNkhzNDRuZEl1UEdlSnI1aXg5ajNSb2FON3dtZmMwSm5zODhVQlllZ3lTUEJ1WmlPOEpwOXcvRXFldXJIb1R6S2N4QnhuMDZlbC9wMnFwNDhtdmlPdEkvYTg1bysvV25mcStvVkdkSUt6Ymw1clFwYkxYRnpKNHgvWmhXZGNqcDN2NjJpNStTRTUzazR2eXYvek9VWnBhclp5MXdoZnNmbWFuZ2YydVU0TG0yb0YrMG5WcXF2UTNtMDd1ajJOcENidTZoeXY0amhON3JEeHluNWprN2xqSEZuN3NlbzNVODZsZGZVYk1ZWGNNZnpuUHh0N1hjTnNSdkpZMHN4YXJMdFBQVmo1TmpyZ2F3ZmNWNEIvbXlxcFVqK3VpM1UzSnN6SkRkMmxWb1hsK2RHajcyYTNFb2NKOTdTeVNSbXY5aWVpLzkrK2JwMFc2Szhldk4vZGJQNVA1OWJjWW1ieWJYWG05Sy9zMmIwUEozLzAyazhiWnkwK1B6ZDlveXdjdDhoRGhWcnhNZWs5dlc2QzgvSGNpMlhaMmZUdGI5aGNjMjF2d0Zidk5KckZNSzZDbUhpTDJGWkhDa09XOUpWUmN6cjkxbUpoZGg0Wit0RDJqSWdQYyttZUkrUjhXUFB5N2ltTWg4MjhLQngvTWRybUtFa3VoNTBIdkx5dWczZHdjUnpEb3JuNGpPTXFRRGI1UnphaUJQUE9UU0M5aHo2akhmc1k1cE1JNHVQYzBrdnM4QjQ4OC83UnYzM2NyMUZYT1U5ejd1dDF2aUcvbVpnNkZ0ZnR1ZUR4Wnlyd2RwSDZCL0lNYWZ6UXJIVVpXeDdOUWJEaURPazJJdUFmblpnYTJhWDlORVRPRmZ5V1VKNzdlTll3bW5Hdm14bmVVNmttTHZJR0luMVU5dWdvM1BQODRmZ05iN2Q5RjR6SHUrYnp4UFFXUURRVU12NWFLcnFwSFZtU1RrTmxtOGZNOWNUcG5iNlFkaXVHaGljK3RldnBRTGZOaE4vY2o5MWQ3TCtsaVA2Zkdjd0d6QlRmMWJmaGZzWnltMnYyZlFjYWQyZDRyanNzQXJrYXJ6VUc4M0o2WDRTTURWejUzQkVUQU1qSmR6clRCZE9WTCtuNXQ2anVsRFdJSENhMjV0VXU2bFd4OGhJdGloOXE5eDlvdWZKZEtnb1pscUFkNkplYjdSVTg2bS8vbTlyS2llOHpoTmVlOUxuZVJDbXBLNHEwaTg3d1pqVjgxTjFNWU8xNXRBS1RVcVlPNm52azgzUzUxdE16eUN2Tjc5NWJqOU5NdUE4dk9INVAwakZIdFRjQi9JaERnVHd0ZWRWM2ExdjBEZkdzY29adkRrOW4zQTgzQVJPWEVQUDh2UFlFVHJ2U3pFZS9tK1VXa1RMQWJodjk0QXBmcG5yZmV0RmVobmFLNTF3Z2szeXo4TGZweUtLK1RBN1V1VnpoR2RjYStKRmErR1E3ekhiU251T3RmMmdLWkgrLzFrTWNtbXRBSWU4OUIxOUhSbHg4enZSaGhDSUIzSmNDZWh0aDNLY1k5RUQxenAybmxZN2I5SGo1dTdzZVhjYTN0TzNaajVvQTVtM242OUMzRmpVTmhOZUc0bXJqZEx6R0hnN3NkOWN6SE8rWFY0L0VmdnFRbU1XNWkva01nOGtZQWkzbmFlU1hzd2trTzBrYlBmSU8yMmJFakpzQWF5UVBndFQ5UmhtQlc4SnJVRjk5cHpSOW1maXk4VHg2R2Z4SS9sN1lSaUUvUDNudjJ2bW5JcTk0UVBraXlpMTVjcDVaeG9Mb1RUS2VSZDRMQTJadGZpcFoyR2hEeVZadS9wOGgrWU9HUWVZRWJPTnIxemV4L3VDdkNjRlBScm9Lek0rRG1ld0ZwZ0JTWW1HRWZpVXVlOXFhNlFBOStaMERGcGp4VDNjdXg5VHI4ZENjUVEzNEY0Wjd5UHdCY0FzVnEvb2NWSHV1NkwvUk90Q1ZNT2h6SHRhWlV1aTh6VFg5a2t6NXgybDJNTVgzK2xuT0o1SFNvZmdPZEprOGVMb2U3cjJJcmxqZkhyV2V6eEhJTmw3QW5Gbnpmd1diSnJxOGdscWM5ems3L05lYXFFMTZ4dWdONXdHVGw1bkF1MWlvcjNNOVhGTGRaOGN3eGI3TGVLSDhCclEvZ28zRDhSNGZYSHVNNkR6V1BZRDFQNm1tZ0h6MWNXNlBRdmRPOUg2WUd2K3czZGhEeTQ5dDc4a3VwM0pMR2hwTTg5cDVuMGZPa3ZXUUpuV0lGcUgwTE5LUXFWZjlOQ0dEMkxmWDdzR2NFWER1MVdQVTVqdHo2RU1tbFo1dmh5UWYrTXpNT2ZOOVFaaWRuU0Z4M2NyZUwraU03YjU3R3k5OVc2VTlyTGdQZFd1QVhWYUJDUDNrZG80dElkL3N4Mk1LQVlneURFVU9aOUx3WmVjZnAwZ1E5MUNqbVBFY2JnWHRnT0tiOHA5L1VldGYxNmpGZlJYbTg2VGxRQ25nRFA0b0QwcXpEWENuZ0Z3NFNLY1g0RDNGdWY3RXRRQ3FqTkxmSTk1MFR5ZXJ4MVQyR1hzQUlsblNaMHF6eEZvVEVGbllGak5RclJXVmNYRmNrbGJHT2JlQU4vVGRmTis5SWJnODZ6ajl5bmhUTG82OTBhZmpmZFBOK2k4TWY5N3dnTlB0Sm5vL2k3L2pzM3BHZXE2ZXRZeTc4MHpEZ2tlTjBLMTl0VE1OK3lzS200Vm5vK3Z5MzlVaDFmckhuUHhPYmUvWUYvaDhwbzlzUnJyU2Q2YzJ6YXRQNEVPQU16TnR3QWZ0djBBRG1ZalROWE56Vnp4Uk9lQTV6R0IzbE5VMWpNb2NNdGNQQ2lBeXpFWnZ4dmx6ay9DMU41NndQMEd1SDdTSjAySjNpSFZCaUNZdm52WjVFMllzc2ZKR3k1OTBuK2Y4MnZNWTVVRDRLa20ycmlNejU3d1NYT2M5VGtmZFI0ZlUwNXFrK25nbFhVSkhOcGZMVFFKTmcvTFZpckVIUU80TUtLaDVqdUR5VGpWc1oxbWtkUFlCczdYSFoxeFZ2K2dkZmMvWm12UUQra1lhaU13Y0F4QjF0cGZFSjQvYmxaMDZqdUF4NFgzSVdBRCs5b2FoUDgzYnY3THhjMXZOZHQ2WXM5VEUyUDNuamdkS1JyVnpkemZiSHN2eFRVbUVUNm5vWGRsQTQ4L2NwSWpuUlVvNG5hbEE3NmpXelAvRU9YS3lQa0RDaTJFbTU5TkJFdWU4L2VUZmtzRHRLUmFETzl2N2FKMkdiOGF3dThmSmtQSGc5eW0yMko3MUc2YVNvOWlldTB0N1hQRm9VTDFyV2xlVDdnamlNYURSMm9EeklZTHZYKzgxeWZDKzV2NXQ3M25tb1RqbEZ5MzhQdUdPb3VBVDBBNFY2cVBMWDFQM1NHUGN6YkorR1VwdU05dVBDZkxQckhydTNOZWJ5WVpFOTFrY2xZVTY3NGRPL29Ha1JwcXpvbFBOSnZaV1VwMDJpRFdCVTU2NEhwWTQ5aXZveWZheTRob2RRK1QvaDh2MDdOckkyeXJrZE5jKzI3L2VFNHpCR3p5bzMzYy84MWJQeWh2N2VkY3hoL1RSMlA3ck9DMk9wbVRkNHBjVjFvVjJFSDZ1ZXhoOGdKKzhnM1dmb1V1NW9lNXBzejZ0T2NHT1VkMVhnaDFYcy9CK2QvVEpOZG5JOTlMdUp0U2U0WVVjeTR3WXl5a0oxY1BQM3RCYzRQWEtNbDFIR0RtK3E1YUpQMlhDM1BGUWpiOEh0dlYvb1ZrVTV6NzVwcDkwajUxQ1JmQmF2Y0xtK0kzN2RpVEo1TmhxazY3TGUySUZCUG1uYjNGblBpQTRjTmtNQ3oxd1orUjNJRmE1cGhoTGd6UUtFb2praS9RR2NtOFpzZnNFN2krTCtOUllhWXlpMEJ6UDRxQmE5NXBOZ0tIWUxhSy91WDk5TzN3TTQvZ1Baek9xWm9TbXBLOEFPZDBuTTRlZnZZcnRpM2U5L0VORzg0d3YzN3Q0Y2wzQ09iZ0xQNEJyem5EKzdEdmFHbXh2N0JnMWtuQUwzQnJmVmU4R0xzdXpBYmZ3RUd5UW1seURIUXlRMHcxSnhMR0hZblhrbzhOZklMSlRRbXY3OC9uU0lBWjZTZjdJYmlCVytLbCtDemg1akpVaGUvVllSL3V1eDNHYy9DR242aDZ0aEpzSmhuREhocFFMdDk3Y2pHQlZ0VG5POWE4MkF6RUxUZ0x5aWRoUDRUR2djejR0NlBsZU1qYkVlV1JKamFVOXhLeHo3d3o1MGdXT2MxYnNIOUQzelVsTk5jYm5POGl2T0NGbmczelpRbjQrbmJPYnlzYUg5eU1sZndnckNBK0crcXZOL1B2eGxQZVkrZmVFZmJuQytDZ1hXaFMxTzR4L1ZGeXhpM3NiWFgvVEl0OVdWOHhUQ3E5Ym82OXJUeTNidUw4NlRjQU95M0NOL25XZGw2QWQrYWFIeVVZRnh3UHhvQnQrOWw4QkdUVzhJWXpZN1h6RXZKWlh2ZUo0K0NJaWUrcnNtMTdHem1OYW95OUhzVXd1MXRaTjJ1QVhTS0JISzg3MUY2WURuVjEveE5xZm1KYUFLM0d4QkxqcnIrN3RtQkZicmxoNi8xVFo5TkUra2xreGs5akhKTURNbThnckJWTnpuWEc0MlM5bWJIaE9GRHpXWVlMMXhhc3JlZCs2VDU2QzIwejhhL084b3ZianBnR2l1RDFCSEpNTWtmcFBkOXNYNVVjS1dmVyt3M3ZpYnIxaDlJNmNKcEp0NlV0STBlSzBWU0NHcG5ubUd2d1ZZNjA4ZHpMR29RaWEzV0oxK00rT2VZRnJVcHVudWRrZG9OaUFCaW5ENXcxU3BnbWpRaWZuOEJiUVB0amJXM3RPU2M4SHEzaW5BM0lUQVB3NmZpdUxubk80VXArZVpFbjVOS2VFdFFoRXNNSWg0YTk5WTFrNjB1ZzA1L2M1ZDNyV29KU2ZONUVBeHlyNEpnUCs2NmN5NHpXTzhLOFBsN2liTjZpVEZzanVibkF1UU4rdDc1aFoyRzJuNHgwLzF1aDMwbldZa3kxN0xtY2NvZlNmTjZ4d01OZTFzVGg1MUZXSlZ4K3BrbG9ZYTBRMVB6dGJjRjNDak8wRStDOWFMTjVDM2pQc2FkYzlJV1Y4eEZudExESlB0Zk54SitTZmhiZ3BMbStZS0Y5eDgwbkFhZHlmKzg1MSticDY4eStpdlE3YThYTVFyMjUrOCsrdjVPUDdsYzUzOXVBS3hYZnF6cjVlNzZlRkRoKzRpbkpER0dmWjhUQVp3SjVPdFM1b1BmTzhTWGJtN0J0WGE2TE15MVNtcXV5ZVM2bzA4ck5HYzVaMzNOTzRIejQ0dm43Tm84WUlKaVpwRDkzeklUTW4rR2NGR0thSnNlbkF4dzNuWFpFZWRqb2pQZHdEL2lFeTgrcmI4ZERMUWtYNW83T1c4VlJTNXNpUTUwRm1iYTZXS01RcmNNWitod3BXbDJ0cU1wKzJNQ3hkbUdiNXdBbGRYNHU3L3pzT2ZZMmFwc1NHalpYS0ZOajMxRDNSSHVxdVl1TU56eGEyRi91NFgzVDNBekowajRpZmhqNG83cFQ3UnZPMDlFQ2RCcmpBSCt1cUo5VzZvMUhCbkJsTXgrM1JhbmFvT2NqYU9CU1hSK1d6eEsrUExEaDVoWUJMaFg4T3Evbk9DTTRUOGIzSjNMbTF0WDdvblpVWFd0OU8zdE1Qc2R6eGM4RHgwOTkxMHdRbVlGSXcxVGR2RG5mV3V4TXVNd2hmNk5lc2xBUDcrMno0UFBJbnA5b3VHNTlOK1RPLy8zRWQzVEdjL3FGNEY3MjlQd1M2ZVZESFN6blNHWHIwbW1aM2NCcHpyc3kxUGVtQWhpZ04zMFJ5aXVYUmVsb0V6bE55cWtvRWY2RWR1OHpyVzlYNm9MaGZldzdOK21jYXJEM1NBK2o4SzB1OEgxZ08xOTNRT2ZYenFpbWY3NytkZVpLY0k0NGRncCtTUEMxVTZLUERKeHhhVFgrc3FhKzZkdjhnOXJES0xYVEhGOEtQanpIb1JWYVRPUnNXb1FaalljVUxmYmtrUkRPb1phbTIwMVlyeHZ4RUtMODIrL0YrWXZ6TXRUc3k0dHcrZDdHNS9Cek5hcWsySmR2MDk4ekc4bkdjMkN1c1pUN0FFKzBvYytJOWdTNWZyZWxKVjZ1TGJ5QmR5NmtOVWI2Rit1U3pzTjBUM0dmZ085U0FlT0pyMXYyaVRpR1hmdXRiOU40MVptZzFGWTYwNGZGRGU5MUg2WTJ5ZUdIa3NSNHlib080YmtMajB1Q05SaFVjWHFwK0l4YjNlZ254WEJBVDlMT0ovTmtwMmRTTW9aZU1ZOTd5MzNvSkpJTC9yL0lKWFZrbitMQnlIeXd0dk5iMk1kTGVGMGJOSS9kMG5XTnkvb3VBNUkvdG5zVHBOZ05jWnpzRTYxL214SndSNUkrOUgzMXdkNisxejZTQ1c3Y2Z5cjhNTTAvejd5emduTUhLZlphU0dzSlAxLzV2WXFjSC9YeHV0QUxvUE1UNGppN2QrRUxPeTNOb0xFQ0g4dnRQZGRhOHR5RTdMN2UyQnZ0ejNEWUIxNHJyczU5UUk3VFhWZ0pjclUxOUVFV0JFUFA2MW1FMGtaQml2bkRkODJvbXhMZjlUM0Q4WnBQK1RidFZWamcyTGFVOXpidTZEa3VIdjlOaytGMGFLMENQeWZ3cUhYRjMzdU5XT0k5K09EYnROUHZxNkZlVDgvajNjOHIxTysrUXl3RFdES3h2T0ZLN2F2UWFNcnp2NmFFOERzbkdCZ1dpL096TEhWc0Jucm5EQ2ZVblFLWCtvcjZ1S1B2NHYzRzg5dEJYa3huS09qNUpqekRDTDZZWUt4VEZaOFJzWmZDckFMZU01c2FlNk1tVDhRN3RPaHZ3SEdLMU5qS2Z3djJXSWM3VFF6UGVjTyt2czkrMWpMZmtYRE9OTCtSUTJDREZCL244aGZyNVNqVDVnUm5OU0l6Y3JTT0pScDdRMDk4Q0RtekJybTl3Sm43SVRPS29qa0F4VnZXcklWQkRaRDJQWG5kK2dUcVNaVjl5NXMwd0xuYVZGTWtaNGg5Zy9LenAvcDZWRHMzclg4RzFNdTdvRGJnMU5EcXJLbHRmckptOTcrK01EZmpHWjNvbkljQ253V0I4WlQxWDd6UEQ4dFd5dFZLV2I4cUR0UCtNbkQ5Qk9aQmlPNzY5dTdheG9MMWdacmNXcm5HMDRmbVhybUd1Y1YwUlVoTW1wSzkzU2w2Z0tkWU1hZ3RVeTNDdGUvbU9SdnNGZXlUb2Y3WDF0WU1Kd2YxcXhUbWJ3cStFTU9XZmVlQjQrS3lZakYrRE5DRFpENzVHSUMrUTdXL3JGOW5Fc00vdkhNZUx2TWQ3eU92WDQ5VDlDYXRjbEdOWEhGdTBmcXpJakRmRlVkdE8vTnYwYURYdWM4UEN5d0NjRDQ1QjRvQjlKTXdUVksrTHV1NTVpd3dFbG1NRHliWDdzUXhTd05xeUcxN1MrdkVNZUUwNHpRNzJsWUdjNzV0YlllTVpEWWVhak5zODR4TFVLaE9JWENlM3N4QjVEUngzRHNUclZ1ZTVTZ3RybkU2QTBQOWhyb09uSDR6bnlrR0hqSmJFWTZ2YzI3V25JK0o5Y2ZXU082elBwU0Uwa01TVXY0cWhsMklVanVqOWE5dHpmMVpQZGRTbWtudkh5UEh6bTdtY25wS2pxRmlBMTZmMmUyTG9pVm9uanpoL0liK2p1QVhqVTB5ZHVCWmhYT3lVRTRXU0tqZjhJNFpXb1oxdW4zdXNPKzcvYVBuUk1rbHJIYXhWK0U5UVo3NWpqV3U0NE0zdm1zdGtYejdQbmx4N0VaZ3FHU0d3K2p2WUUybTBnL2ZuYSs1TllYWlJuek9SYW05OVFUUFJaNVAvZ3hYVUI1SEVad0M4WUdCWTg4LzBoNll6ZDI4SjRnL0wrMEpOaHRNNXBTSzNoWHpNWFNHV1BoOWVUTEVFaW5SR2hzQkxwenlvelhHUkZ1ajJJdUoxaDYxTkNtVTdhenpsRHg5NUx2amJQb2RYQWo1TlU3OWNrelBXbHAvekdQRVBaSVBLMCtaMTZqeG1STFUrMGs4ZHd5Y0NMVDhLS1pBa0ZQN0hiNjNkdHhTMkw1NGIweU1iNGhvREl4dWlmVmZJa05mczVnRjUvZmMzczE4SjFwaDJ5R3hBMmdNNUR4M0VQdW4xekI0NVR5YXpsUEhIdVczemYwQ3daaGcyeGJoOWFpNVRuWGkxeHUwZFFUaVM4TGJxMmRCcFJiWkRiMkpKNWhCaThNMFlWcGs4RjErb1JtKzlnai9lNkdoSUNjTnBpZkJZNzVCMzZQUWh3ZXVlaVEzY1E2bUJFYUNiU1F1c0ZRUUQ3QmNXZkdjaE5XeHBsVjlRVzdHWnpJWTVqaWpWV1RFT3pMTHpQSEZHcVQzU0xRNHpRVDJlaXJCM1B3ZDhUQmxMTTd4eHRwQ3l2TU1zVjVrQlAwZmJpNW5ZaHZ4TGlRNHBUaHFhVnZmRWVPbUExNWV4MWFnTCt6a2VEeFd6OTRnQmNmNmZid25keEZnalJpWHByVUxCZXFCd3R4R2xjOC80clJjL0JYQkRJZHNYdkFia3FXOTU1cXJVQmJoY2lwaUM4bzlmS3EzZDJROHJHU1cvU014SXhEL2kvZFozdnBhNE16aThKbzh6b3Z4Z3A3RVVjQlhWYWYvQVpwQUpYNndSWS92TVFLT2ptQVVSaFBLaWJwQkNtRGRvWS9aL2ZCK1ZiR0gzOU8zSFJwNmhtamMramIzdzNFdTlDeW9qaG5aZjhKclIzZzFtc1RubERSOEFQOUlkR0NCa3l5SnNvZjZmY2s2UERxQVdSbTh4KzVNaTV2endjOUNORytUdVErWVRYL0Y1bmtwZjRwb3J5Zkg2OUd6WU92TG81S3RJVWVWMEdLd0tmU0hIejRVQzBWeUpaTEh2Y2UydU5rWjlydHBnVmM5OFhYT0EvaTZXclpsSkZ1aUtkdWNvYlk5QjN5akFXY29peWUySDkvUEpmMkNkNzBuZWczT3A1M2lSZ3JjRE9IWnFXTlhlUzArMTBMQWU3RnQ0L2UwOUNDbkpIdWM5WVFJcnFhNW96M0lHdSt3ZnYwcTM1dHlzcTNURTMvUG10M1U3MzhubHFJdXZqRG5TOEh2NVZINHVXcjBqVy9FRzFLY0VUN2ozbVB6SExkWXFZOXJLdmw4MkJyd2VmU01SNG9semlYTTNXT2hkMGRzL3NQUDVYYTFGc0xWbkwra2hWRGtIVFF1ZTlQWEpqUDh0YkJYT0UrRUdPcGozOFV0K0loRUZFK2JuMCtDZnkrTWpmZzN3bE1zUGRmY1FOL2lwbHlyaUI5UE9Xa0ExN2FZVDN3alNmM1V6bnlvWWNKZUpWaC9NZDdDdDdsbVMxdWh0TCtPSEpMTFJPVWNqdkR0TW55VVFJeFROdzZzZzcyNkFYTjFPb3RDdWRuMXpCOEk0WlYzRWNXMkNOWEJUN1JkZXNlTzhQc1MxWDBYcThzMUprR1JROXlsMXNQbVZjTUc2TWpWbkJPaUhGWnUvOGx6cmZnRXoxeGdtSUZETzU4cDJvWU1YMVNsNjBKc0ZYaVJDZS9RRStFZmNlY0V5MXB3YU9GNGRzWm1Vd0JIWHRMandMbFZyZ3Q3ZGIzRmFnby9ZM2FrTHQ2NEJwYXpQcStpT0tmdFIycDJDdVY5WWx5TmRXSXo4VFBvL1J5TnZtRTNQQ2RaWHo5M3ptbGgwczlCM3RHYkRFZldrZGEwYzd3cTZIclMyUU8wd0RrcjhJMm5CUytxbllXcG1vWFp2Z0tMNEsrUWZDQzlaYWpkUkhHWU5sY29qZGgzSmpqLzVPY1p3cmE1OHhVelJsRGZBYzZoNjdVMXdSbUNNelBIT0s1NzhsMHJEcHg5L25zdkpkenFPYzhONFZMQWV6S1BkNmhldFJET2hqNExmdlpsQURNMGhKZVYxSVN0QlBnTldock05Z1BYb0t4bXdIZVEvVlF0NElzYXFuek5qM0UxTWY2MFU3eFo5Mk44ek1xLzhSbUdJMzYydU4rZ1hDRzhsbFBHWWJ2QVQrSi8xNjNYZEZ2YU1jcm5wY2llNmJyRldkNmRhbjJrNEhOS2lzZERiZW9QNlJ5cjJIeEo3VHdnQUUzRXlZMzE4R1RyRy9ZRHQrNzVjNEorb2FFZUE2WkZTN2dlWWhaRENhMy9EVEZVWFgxQnlqbTBFc1d2dlgwSDhGa2Vwd3Y0K2xNY1lLRXZvcE4zTlJEbFBXWTF1bzlaLzFyMXNiYzExejl5TG8vOCtmUFloZTk3YndyY0NZNnI5Q2xTQkhQOW0ycFdmNkdabEhyOTk1bzFLVkZPNnZxOStsbzFxRE1ZZUZJYktzNFRXbCtpblBicy9LWCs4MlBPa2l4eURzbU45ei9FbitYdTM3VFlQUnVSNUxubVBFejFGZm9nbng0WjlzT3RaN21OUDh2WC9Zb2VRZEVUS3Rmd3IvT05uTEVKcnY5ZVlEd0xQQWJuS3dEenN2V2RCSFJUdWo4OWQ2aXNmK0cvZ1RPeCt1L2czTGlmSGxlTk9mTjMxN2NNTy9XSlRtbTkzTCtTOTEzVDg1aWY0OEJoOWRUQXNSTHV1MGxzNldwNzFFNVl2WXJ4bTMxbVBOMDA1dUE1c05jdzkxek0zbVU0ZHZWY3M5RnRhUU43M3MvekRjODFrOHFjbnZGR2MvcmtnZHNCdmxhUGN2RVVuUFJjeldsWWFQMVgxWk1FNnd1MzRIcXFkY25melVjQUhOWFErNnViajFiamdoanVJaXBwNGZtS0hZZXBsZUZjOWlUUHBPdkI1Wm9uNndhNjNOaGZ0M3Q4TFg4WHBoYXJJenFCbzY3WnJCVE5WVjNQTmJmd2pGVzVtVzRtc0pmWi9Tem1sR084bFBOUEJyWm1BczVsQVRQTXBQWUtlV0d5OWVTRDVGZHh5TjZhK3o0VldKWUMzOEtmV1pwY1BQOERZQ3NpV2MrQWQvWHVlV2t5di9IOHJZY0ZJRE1GMnpyOEg4TDlldU9RUkttOXZ2RTVETFozWG1BT2FNL25xS0R0RnJoV3JvMEduSDRpOVlIYVdsa05mRTZta2RzWDdlY29lRDk4elB1a1orRzM5L0gxOEwxOGZPWVUrQzN5ZTZhWDQrVnptTmJSZHc2aStUN1V6NmdXMmplK3Z3OWFza1FENHNQNEl1cjI2bS9Fb05UU0tQdnplcFMveGd3MzVDazMydWhwN3ozdnQzT1lJNnIzeW5HM05DbFhocjlEYlJ2SDBLaG5ONzRJNithNVdtTThKTGk2a3p3K0puTlgwUkxKaDQvS3RScUJhNjNGNWxyTzVTeEpBeG01WnYweE1GUzgzOHAvTnkxNFM4Z1ovd0c1VjQxY3ZUdlVWbFU1ZW5lb3JYM1hUMUQxM3duYVpXTVNrWGYxYjVwM1VGeFV6VGh5NkRUM0VlQ3FTcjNHSTlPWXhIRUE1ZklqbWdXdHFLak40cDlWckdVbzk1ZStJOFZDbXIvdjYwbVk1UDdPNFBYYXVaWXFuRE5rRDdNWlpTdnhVMTFDN1lGQVBkQ2oyRm44emdiMzdpK1NQZ0RWOXJveEpoTFd6aU40T1l0b2ZYSHpxdlRaRm1GVzZPT1JXSi9sYWMybTUwanJUaXVHT1pDY3A3amRud1dHdmZHRzgzWEhzTGVlck02WmhpSFJ5aXR3elFWT0FyQzZoSnRGRkxOSWRjc0F0M3dlQjg3MG44QmZjenBqK0dkOFhrbWYxVHAra04vKzZCb2Z2MTRmRTA4SzZtQmN5ak5nUCtxOEhrYTA5QXZPTElwM0o3VS9OR1grQmJobUUxRjdJSng0SHhEVHkySThidDF5clVJd3RxclNtaXRkUDkrSG92aXl3TzBmUldQVjdsQ1QwS0tmUkk4L3VYNUl0RlFyejJqZzhmKzNQYVBwL2RTdERUN2xuNk00SFgyTmdQZWhPY2Y3cWNRUlRIQXhqRHVEMW1hdTZxU0o4YkpkN0c5WlE5L3hLTGN2bVMxQlJSN0pha1JFUjN3YUhSbVdKelQwNnRuaTJqVVJjVTdYK3JtMWVEL3JGcTRXc1R4T3JIOGx4dGxhSjIvN1UydWltZStTT25XdFBhS2JDZVU0em1NWmlqdm1hbG1jeG4yYTdMcEsvcGtTRDNyVmUyTzlXNWpSSXA4bjJtV3l1c0V4ZUs1YmY3V0hWVWZuU0pXaWl0bmVNKzlqRjVWMXFLRFhqbEo3M21rVG5raDYzWHR5WmMwOCtVWk1ieXZTUExsZnpITEo4WTdpUEtRdzUzUW5XaGpZRHRGaXptYjg1MTBuRVl0LzNINFNUaCtYZElhSHhmMnJMcDJyQnowQmdydG5PS1loenV2RGpHZytlMDZ6U1daa3Erc3p2dE9VMEl1UVJ2SUxtVnUzVENReVE2NmJPMlJjMFRYbE5iL2E5aFFaQWx5VmRUbXJISFYrRTBjT2NQV1NXc1RRN2UrZ051TU1DRzdPZUpvRWhucU1TR3dMbUM2WSt6WE1KREFFZS9aNGZ3OXhmdHBmK2ZMREJ2cFpocHAxZElpM0VwWVRlTU44dm1LYjd3M0ZiSGpPSHVjOXV6Qk5GbUk4dkVJNmJiQVczUE9LMlFUT2M1ekJ2WG5COXI1alp6ZnRUeEZkNnRialpHVFl3QzlFWmlmN081UTI2U3pZMXpkNk5xR2h6dkhlQ3FnMkNjTkQ0YjhkcHpyZ3BFNTdQVVgrenVuaXdIdzQ5QzBMUFBNaTJYdHVYeHhQVk5nTW5TSHJZNzgrUXppL0hOSzU5aUh4TzhTUGZQQTh0YTRsb0pNazIydktFYmxIY29IM1BQZCtpWGFWdUoweExRUGZFSnpEdmcxdnhHT3kzelBEK3AyN0RuNWZxZWZhYTZJei9jYTJ4T2YrOEJuemRFaFFHaldDYjh0SmYxYUQxOGpRRzVGaFoyaTJuTGpKSnU2NnkzMzNKWW1lOWZYR0cwcWZlNjFHMHgydVVQSGY4Mythang4OXc2WHQvS2REN0tYMnVnN1hjckgvbWpIU2I1K0Z2SzFmY29IclU3WjZubU1tcU4xN3V3K0szS0syWGdUN240MWpOQVA0ZWxkUmF6L3huTU02eHlZNmpkTTlWcyttVHQ1aDU5dVRYSi9UVnhSUGR1dG4zc1Rxc3VjY1ZqNk5nd1h0WjhOckUwTHZ0YnpuMXlXYnpJRFhhSW9VYXlub1B3aldiQXA5d3lYWXdiVDU2c3BjSG1tcnI4OUQ3ZXRyNjNFWkdQcnh1ZDFQa09GdDhmbnlZdWhUM3prY253ZkNjNmlwT2RXT2didEt6bDVuK1BnZm5XK1BxK3JZQVBzVldzK2VQaDU3NHR3ejFUblduV1locUwrUXZQU3c4aVQ4OS9GTm1oZ3N6b1RlWEJ2NDlSS2Y2UDBCSnhPT3o3dDVqOWRlWVY4ZFRyVTV5a1Q1c25KK2Zid0d1eWlqL05wVHpXYTVBU3IxNTRqR3FTY1RPODVqaENkOU1CU2FaK3V2QTlETDZ0MVppNkY4MXZSbUl5R2ZVRHBucHBPZDIzcjRwOU40MmpqcDAyWThlOXg4dDlYL0dMVFdHOWZlYUYxN1JjK2grZFpWbW8vUG1SUTlUK2MvdXNldjg0K3BpNVRzWE80Ly9xcDJUdkttMi9pNzFmV0pkbGRHOGtMd1pRdWNSNGVBaWRMNWM2bUI1RTJDcHRGUmpOdEhYWU8rUHNTYmUxS3prT01WOUxTSGxQZk5hQ2ErWTlFNW0vdkduOGpSSDE0TWUrc3Ixdkw3OURIcnYzaEN2SVNCMCt6NVRuTVJHUk44eG4wTUR0L1JINGIwV1RvWGRWRi92cTVRNUpyclcrekx0czBlajdtaCtXZlJiK1J5WlRycnlQQU96NEl6ODh1b2JlM0Q0M0xYbFpzN3FGMm4rajVzOTdhK0c4ZkkxZGIrc0xrTDAvQysvTlkxNW5DaHBqQlkzcW1tLzY2NDVpU2VJWDZEelo4Qjd4M2p0eVE5eFIxS0QwMzZiMUwveXFBR1NXcEhWVDJTaGIzRy92WVo4Tnd4NEtpNktidk9mR0pPdlFtTmVXSldIL3ZqcFRFeEpYSmZaamFIZjVjK3Z5Qy9FNGg1M3NZNnhOZXRPdDhlSnIzV1hQdzk1YysrbjRRbjhRREJsZUo4MWp3V05zRnFlcVFtSkZ3ZklYaEVpRFB4L1lMZERCL1ZQNGFQQys0YWkwNzc4TFhUZWlyRmc1N1RuL2x1LzBoaXhWSTh1WThjY3gwNC9RR0pNNnA1RUY3YiswazUxb1M2eCtyeU85ZU9rUk10Q0NlN05VU0szYmhlUTdzQjg2djNKVitPQ0IvNzIvcHZCdDg1UEt2Tm5OOGJuZEhFWnc1b09yN1ZqT1c0QkJqdmVzR1B4ZmlRQWVPSDBxOVZQYVVkY3ZRVm10THZKTHlBTTRZZnZxZmVKZDA3Ti9CalBpNEcxRzVZRHh0bDJzWnpTUjJvMU4rYUxhRkd6UGhOL1phMEV1T2JzSSsrMjVrOE0wNDQydTk5SHU1SnJXblJZNXlOTzVTU2ZnYU5TZFpVQjI0N2RpQW1XTnl6WmptaTlmV2g4eUJTc3hUeWQ2U0dUWE9PL2IyMUljQ1gzTUtCMmtjeTNTdFB5WkZnNHUwNTBZYlg0bzRSNzlpOEx1R2dVaFUweGJsSUxJaW4xRDU3RHZENzh2a1F2amFyOCtZMWNJYnY0TGlGczhqUTF5U0hNVmUrbkFqVTZvU3hEaHYrZWNWc0lvN3hlWDd2bmdMMW54K29WVUhQSDlKVG1pRzV1WVVlZGR2YXZlbFJrMW95bVhHQW1tTEM5SkYzZVk4QjU1SkRqV2drdWgxNnhwMzJ1c0ZPb0Y1Rk1OTjJzMk9ZemREUWo2RjQ3cHZiREkwM1pxQ0RMQi9pd0dtUXVtODZvbjRIL01oSDZ3Y09mTWZPeVBsTE1BbWtqcy9tZDg2OFg4SmhWY1BPY2gyZEhacCtIQmFjMTlOL0Z3Y2VkNTJpcndpMStqZTJWWU8zYXVPNU1aZGJlY2NhWEhaeDFMYVNNSDM0M05HYlhQMDVSbDJIMVF3YS8zTGsvTDlYZjJTRGo4YkU3N2w2Ym8wK1FMSC9QT2N3dUdXZDM4ZTNkdzZEWHRRRHoreURuSmVHdDY5dW5YdlZTMXpJYTRyM29aZy9lM082eDJyYVZQa2RUaDhQL2ZwekNoL0tTWGF1NWhPbCtqcHdMRGFyOXJrdTF4cU9JWURQbWwrVHNrMlNIbitxTmdMQkhnM0wzZmc4d0pWVXJ2WnR2N3JaSEhLRmNuN0cxOFBGdVgxSkxwaDg5b2RucnpQNVkvcTRyODc1d0FaTWl2bWExT0hlK3BNNTRzbzUyUzA5YTcxYzJ5YjFNekpuUlBVdlZtaTZaNXloU2VCYVN4L21VNzhLNitPRUxNZE43VFZTUWxxTGZwallMRGR3R2p3dkVPRHlpTjVEd3NjSTJ1aEp4QTYwR1RLU0JDMUVNTXUxdE50UHpwcU8xQmZyQjNQbnpNT3lLKzIzZjBoOERUcDVmWjAvL3VqYUVob01wWUNkUTkyRTFxdUh5OVZ6OWxXc0oxb2ZmMTJ5OC83czE5V1doTHpwSnZ0bXRhbGl2cGZXYjhDWCtZcTVpMXdOOUtyNWN5a3kxQisrODdBSXhUZzJkZ2htL1NEZXBQMVJ4c24wUkxFUWhNTWVPQXRFOURiK2hKNEpjcEl0Vjg4Ky9PL3RmUWpqU3pjMGYzNitFMmIwWFdmNHlkbk4raTBiMERNenpJVDJtVUZQaG5DOGcwNEYvSnZIRWRJNmlWaE5zUlh6TlVGMm5WV241YVdka3hwaTUxdEQ3YlFpaWc4TVYrVGZwYy9UZTY3MkkyL1BkVnEvRmVnMW43d25kcy9yMDc0dXpSMEovaXNyYkNMWGpwQ3RSTHdXa1Bma2FiMmExSENoTHQwb3JtRm0wSk9QTDlXMjM5UlF5M1hqNmg1NysvQzFVNDZySU1kL0hsNSs1d1FUYkI4dDE4eVFZaDVyNnMrU2VTbTNyNGNMY3hjdVdFK1F6VDRSV3d4VGUrc2JkdFl4Y3I2L1Nhallzd0Q3NFFxZjYzSHpHM3ovUklnRFd0Q3YxdkZ6ZnlZM0kxdWJGOFZ1QUQvKzNldmpqSWRSbFNManNJSmFLcjdITnVQbjJpUmpsL1VyY0x6QitCdjVXbmwwNUxERCtUMUQ3L2RwOWZMU2VGanpXallFZDg1bTV5cHFHZGRxN0dRV1M2SzlwUWFTdjdKWnVLM0krbFd1TmJ0SGlkcHl6WGR2MC9jd3l1Yzk4NzVEOGQ2S0djS2pKOGNKY3A2MndhSy9nM21WNm4zQmFzQmZPamltYTF0Tm1DZUQvaWpsampPYWxmRkhqZmZCYzZQVXc5NjNvbE1lRk9DMGlSdzk4OXNtOEdaU3pvZ1l0Y3ZhTEoyNWxZVEdZVGQycEFRdEJydWlQeXNwU0RGLytHNm5xdGV4UkVxL1FlZmtaU1FmSk9Rd2ZoUjlqUXhWOFozQjlEcUdYVEIzcU5VTC9oUG5yRGdPbTVyK25lT3FJYnd5WWR2Y2Vla2hRVzdPaVRSSEdkTkFPK3c4ZWMxeks2MHIxcWJndHlTY0pBa3kzdXBrQUM3ZHNHWGZOVUczRk4xcmh1dlhYYTlkbUc3V1NOYm5kZWZYYlZuTkF2bXc4d0FYdytkQjVBekdQdFNpR21lSVlMcUlmeWNjV0IvQ1hWM2MwNER4TGp4Um5hY04wYTFXTS9qK0taczNBYzY0ZWVEMkc0SFRGT0VQWENGSFgvanNyREw2TzdTdzRzQUJUVVdZWldDNGVyQUw2TXVPSmtneDU5WDlnZHB6Nit4ZVBvdHAxWXBqa203a1JhbVpZOTBQLy9QdnloRU90WGxzTTJLMW9ocDFwVnQ1YW5uL2syd2p3MTc0YnVlWFh2di95N05lRTZ2RnROUGt5OWl3V2pOSWVuRzl0N0dudHZhSURucWhTU1BISzJTVTV3cXBEdWt4Y3Z0N21LMTJCdHVPVG1MTVVMWWJYZUFtYURiQWgrUGNqT1NyeDREcXNFUE94K25iWElrdGszRFJKOXpQdWM0bHdTekR2UUVQMjU2TGE4MEU3c0U0eENodEpuNEw0bjh5NnpTay9QT0VFeWtqdk94Tm9sTm4yRnNjWndBbXl1MndXZFdVOE5oZmlDZEVjVFZDdk9oMVpsenQ5S3B2RS9acGducXZndGNUMk5jYjBKYS84RjBpKy9QNmZPOVpQREwrZTQ1WG11VU1vck85b21lOEdHN3Ezck84Rk1kUTRSOWpwbDlMNXNCYTh6WDVuSm56VmhKK1JqVmxkWEtLdVluUklvRTgwYnptMHdWd1V1S3p1dzJST3FRWUxrcDhIMEJOcjJiKzh4NGNGSnZaZkJhY3MveXcyVnlCMld0aDNKUFlMRzROUHllQWM3cUJHM2hBNjdxQVMvUmtkWXNvenp5ZHNlRTFjZ2dlaWZLRStJYTFvcGhOL0xjTXA2YU5udkNldExNb3RUTmFPejY5emk2U0h5am1BVFNOay9GUW00NWRMY2I3dnJwL2VsOWMwNjI1R3N3cmt6bzIxVk1wOFIrZmU1K0VZMEtHK282QTlya2dqcWsyMXdrMy8zWWpOK0RkY1VzM3pkTENmbS9nK1B2N1ZCdHptS1NsazBuRlRDMC9YL3Z5UWJOTXRXZG51ZjJUNnV2UkxaclN0K0NTN2pRcnkrR01CSE81cEFGemZNWSs1MVJCdzlNOTh2RDhvVGlrbW5PdTlUUkMzNDA3K3JoWldOYWo1UHRkaWZySzQ1bGM2ZXVLekQyVStwQTh4b24xTWxmamRIVDI5eUw3cWhKblZHZjI5VSt0TTlhWWRUMnp4OG96SWdUekFGckRwWmdHenJKY2w2Rmo1TDZVekxCVzlUbmVqeVBDWitnS2VJNnllL0IrMWNWZmxQMzVjMHNOdXpPMWhQOWhjNm1sR2RaaGsyS0ZHdjk2SHE1M2xYalVPbjZ6RGs3alQ3VkhnWm5VTS9vcEZBc1I1ek5VK1l5YW1uV01LRU9LdlErelBmU1RDbjVPYXhmSTlyWTZQcjh2M2tjd0xxdU5QNnVINzZtbC8xQUROL2FuOHFKSllicXZ5UUZtRDE5NHZSbzZQOExwU25NNUh1V0JLZldvNGtiVTFvN2ZwMTkzS0ZYeGViajFYRzBmWnMxa2JPaWIwRGdrM1ZUTnJuUHFDNzU3Z1ZuUkxzV3BYS2hwaUdHVGJwNE5iUlI2UHppbVpEZzcxejVHTGVBR0FueHg0SGkwSjZOdVVYdE8vODNOajFYeGQvMDhMTktOczZEbDk4THVxWHVLMzgwb05vYnlRK1YxTmFZeEMzT2NtbG1kVi8xODdGR3QyYzhDVjVGNGlwbGM1djZzaDJjcDhCYUUzempNaUhaZytEYmZKenk3Ym0vQy9XMmhWd1d4UlpKUlBlQjFwOTNmaFF2Z1pwNk9hYjdBTkttby9qVStleVMwTUpOY1gvdEtiYVQ0em4ydW1SM0k5ajVxYVdtWXFodVllU085Z0YwRS9VeTRiNDZ6c1I4VC9JSys4WFBOSUlpQlhpamZNNXVOSlBWQTJkNzZya2w4V2hYdXBoSXZkUTNud25pbEUramw1emdnbmE1eksrYzFwam4wbnR5bm9VcFhjeGJhQy9aY0s3NmNjOWZvMFJyOXpIZjBodTlZV3FVdXlOdFk0MXVZMnZBdUJ5Nm5ZNWcvSTQ0N3lmWHBmTndLT1pXNnl5bFN6STNuRGo0VG14dHRJaU1SN25PSjVQSzhEZFRYK0lrU2xOb1orQ0I2ZG9ZTE8rRTAySEs3Q3d4MTdlZllNZTV6MVRVaHRpZTNnbkhMRk1ucTJuZjA2N0VXM2xmMTE3anJ1MXJqVkVlL3ZNN2FMbkt0ZGVENnlZbC91ZmY5TjIvZ0llNzZibExDZnJDOWFTbzljczFzUHdsbE5jUDIwSjFxdWdmeERYeEdCS3NPdUV2S1R6MHBPSWFheEM4UkRkL2N4L3FHT29zSWRxdnEzUWozMFd0eVBOYnFnZDlqaGdGODg4dTlzRWRpZVBYdVVKdHh2dW41Wmk1a3dYcVNVTy84UFRGK20yclRqUHByejBrdTI4VVpURExCK05uZmdEdW96Rk4wUklwSjlQd3BQM2QrcnZJOVExMXpCa3B2ZlFXZlJmTS8yR05uZGYycWVDUXI4MEJCKy9qWWRiaVdRMXkweXczdHVUNVhYb2Z5bVByZmxwT29iVXJzekFzVmF4ZW1KSDR1Lzl5ZWhxbE50Vmo0YzE0N1JvYmVpTnplNTA1N283WW0vL21mbi83bmIvLzlhUkdrNDArL2Z3cC9ST3QvSG9QeFl2TmptLzVqdXZ4LzJYK2pJSnh2VjV0Z1BWLy9Jd3ZTNU5QZlBrWEJKdmowKzZmdXNMRnBwZm8rc0hOb0FuNU4rOEN4SHlMRDNvWXlsRCszd1RFK0V1cHM3OUJLQ2QxNjU2a3Y0VWRBdHBtRXNpcUZhVCt4RERzTm5DWXBqVTlXRzkrMVlwQjlCRGRScHR2T1RaM0EySENxc3ZiZHpnWWY0OTBVeXJIVHlFbldJQjhEMzgzZFk5dmJkMmVkWTNmMitKeERwS2JhWncrZ2ZxYUVIRFAyNUkwVXRxMDRsRGZIN3FKTUFkNWF3TktCV1pKeHFjZlBwelRoK0hkMCsxRHpwVEN2cVJiazN6T2kzNlBqNzFrL0Y5TFpWdmY2MzI1NjJEVHBkZmVvYldlZXN5L2RnNWZxczBDeDk1R2hId05Xdm1uM2wzaHJ2NVR1QzV2aWF1bzUvUitSKzhqK2JvWFNTRUtHbmwxK0wvaCt0YU1ucTdDMStMWVFoREk1WEtWSlRiRHhoaTQwY0pvTjN6Vy9FVmZVekUyMU85VCtGY3JxZGtRa3Z5WmQ4cjV4NmxxbVdxZjArcDBubmNnL0ZxWitvWHpRbUFCMFBJRmorWE9uUlNXK1V1S0d6bHkzL1BNTDd1Yk0vVkxZZlhPUFU3NGlUTTF0YlhEeWMrSDdwVnQ0bTZmUGI2L2RaNk05dGU4N2xaTEkwRWtha1JZaHVvMURiYmZmOEJ4cGYrWWRMYzQ4Qjc0Ry9mNzh2dVNlbzY5REk0NTd6RlZSMkQvbm9uYWhZVzhIdG1iYXMvNExoZnVYM0g5MW0vdmkvcHA0YnY5SFVkYlNRSDZGaEdaZko3QmZNazBLQ2R3REpHeVJBcklaVzY3TWhYL1hRRFJ0N2hoc1AvUzJuU2NyUVliZGdCRWNuTnJoZlpkcE13OVMzY01SMm1BbllRSWJJU2J0Y3ZKNW4wQi8yWDVrY0Mxb0VlS3dLcHptUittUis1NGprcVdFcGxJVHovRUJ1bFZBd2Z3VlNnbmtySFRVWG0wZmEzRm9KTTVsV0pSbzZVSFRSay9GZFVqTE9Oa1dNbHU1bjhDcEV4dnhZQ0VIaGFmQmVpUm9ZY1djOUJ4T2s5bFJlVFpzSGxFb0FsRG9HS3FFakFHUmYwcnRER1NLbmY3T2w1dXJNWkUzSUNNc0xrOE5EV1doSTVReEZoWU9kMlBFMGpCYVZqajN2VUFCM0theXRDMVM5dkJrZFlIUzVETkE5V2phZnpic2VaSjJZUW9TVFNrNkxpZEIyMnFFN2Q3bmJxWXVBbmRRbktWeWY0Y2NTVUpwMGhnUFZZQVlobWt5amJDTkxIbzduOGliN2tJNVdYUWRQZlBrR0tjT3M2aHRaLzVRalVOanZxSHZZa3ZibEZ2a0RHWjg2UERtMlNyQ3JVc3ltYUxRbENHUjkxd1JlVVQ2SFZrdStjVGJRU0ZQclp2NlNJTHh1VngranRwTkxxY2VwdlllLy81eWUwdDdJWlE4T2RYUENxVkFIZDhJSU9Yek15UTNxRTNZVzcrdDdRS0FjeEs0S0JtdkgwRG9oUndveFVEWVI2blJHdWo4ZDM3em5DWWRDUmxOSXBmNFRQOXNLMXd6MFJUL3ZaU2dwMzRjWGhqZmVuRlVIR3JqZTk5OW4vTDBqZEVxYWpWL2ZHLzN0b0h6ZGVmSjZnYTU5alp3clNiWTBRS25pS1lVR1dvV1p1b2NKQkpiNmpGd3dvM25tck1BU2w3OVJ1U2FTVmZXOThGUXd2WW1FK2xmZFJ0bXpZM2Y2b1B2RHpNSjRwendjcGg4dnFSdkZHZlBHVjl6dlV6Zkx1S3hpclNuUmZ5cU5zSm53UWdrUHpsWll5Z3YyMHhPSXU2UU9PZnR1eGFBM2JCWVJSaW0vRVRQRWhiTEVFa2FoZEFqNVg1K2ptVDdJcXptT29TdE1SblFtUEFpSkZVM0U1SldqQzVlNDhWSWpwZlNYWUM5eWNtK290VnlwYVdUVStLSnByRWFLWk55N1NvbytSWlNkd1gxS1V0SEdaMkgydWdZOWtNUlIxOFlRNWhxUXo0VzhGc2F4TjdkcWVibTVYQUNjZW1SbUlCS1loTDZIZkk4RjBlR1RsdVlnMHZ2N281d0o2RjFZUEdIY051QjJSWUhvemN0VG5LUTVTTUVKcGJiR1l0dnF1WHFpdXR1ZlRkS0NLUzBtVEJwaTBnbW81eFJTMnQ0emlZaEVGTWZ6bEp2V01SemwvWk9XWlpoamQ5aDNIWDhhSHlNVmJPaXZIT3R4T2FsZG9xLzEzYTFSWWp6akJkaDIyNlIrN2Z0MElneXo3R1M0cjNaN0Yyd2RhS1Noc1V6bjBoYlBGK1J4c1QrVHNxL2c5QnlKcDV6cVJRcFZwNzFaRjBLWlhGNCtvRDhQYlFMd3RTZXdkaFpMb21seFhtczNTS3dVWDZjbWxBMk1OOTlxVzF6RlpwTmZKOXJZN3Q2dmt4amlQTVZTN29zOTl1WTVPczh1T2dqbjVBU2JYM0ZqUDByMXhtbDloR2Z4NWV1STJSN3NycjEweVJEVG8xeG1hZitEcVgrS2t3bEhJK3ZmWUJzUDBGOEJmZERLTVJ3bmlNQjFCUEh4VG50Wkl4ams4a29Iemw1cUJqMU1YZElQaVRlV2FwUURWb0g0dmQ5V0VVcHRBbVRNRyt2c0JFZFUwSXcyaHRPL0xhZHNSeU4rYVJ1U3p1aURPU2pMdTRUUDAzVytlaGsyOXhGQ3BNckFwOFQrNHFaWEtSWEYzdmV6SGY5RmRUTXhNKy9ZZjRaTG1jdHprSmI4Zms4TmZmSGVvT09VaDJ2U3RjVk5BWXhPMmZSb3Qvd0hYMStNUVpKMVF3NWV1TTcvTzNnSW13S09jazJ3UG5MeTNMU3E3QnhxQk01VVJLK2pRdXZsdjI3UXkzMkZMQ1A1OW9RenhzZ0g2ZTBLbHhzVXR3bnpnZlRROExnN2gyakZPLzFMc1VqakRZdWgzYVE1NklRQm1pL0xONVFtOUM2MWhtSXdSc2Fibm9QQUxkZzdYUlAxcmNrVGpLSjlMWFRYSnh2MjUvQ0s5ajFIdFUvaHRvT0dkYkx5YzlUc3l6TlF0OFZvU1VIbUlTaHJuMmRRVmJnZmk3QksxSnorcmpzT0dlZW0xQjJsMzRHTUpmS2F4ZWw4dm81aFJWSGJmdklTeWlHcWJyQS9wUEJXU2o4TGdrVmUzMmZYQU0vUTlNZWpnWjNnWWtNaXV2UnNmZThUVTNHRHgwTGNuQi9NUy83V1JJZmd3eGZTSElyTWs1SXBTM3crNEd4UkZuZmRxZWF4c1dCZWY0YlVwa1ducVlqVXN4VmRCWCtSTnBXVU11ZHZPTzhCUG9VNlhJNy9FeitFYld0QkVFcnZMK0xvTDZRNTVLTk1FMUE3c00vUFI5VGU0OE1mWWJ2UTlDUFhvUkRWL3RJZk4vVS80cy9WNHZGbGNXNFlIOEhsQ0pBRDUrZkp6d3RQRm5mdHJWRDhucmJlZkozNFpVUlFXN3QxemgvNmhneDloTnN6OEQrSzJqblljU1dTcnoycjhRVm9tT29kSXp3UHFPajB6RzIyNW9VRklORkFyWGUvUDBTZUQzWGF2VlhsS1lQNzZsNTVFZ0Vua3Z6aVlwMi9nekpFdFM4YUd3QWZzYzM3SG5rOGhEd3F4Qk1EbktUYktNS0NSVWhPNlQzNXJuMnNTNU5FOHN2K1R3aGt1TW1IOGRSTzZINTM5Vm5FNkE2YnhRNXhXUEYzMVhtQlN6SHNQZlg0MzQyWm1qdElybDVOWThRelJOcTJ2S0YrdHRWWC9HRVA1UFhQY2orSGRqemZtNjcrUGRlcWg5OUhscWUrNUI5MWVoblRuTVV0djFaVnk3dGl6MVMrZzBmWWw1MWl4UXJ1Y3Y0d3E5S2VXTWs4enY1ckxYditJMFh4VzdVWE9zZSsxeXgzaEdwdjVUeUxmdElaSWR5MkdXNXYzeEYyc1BQcVEzd2VUQW8wVnlGcVQwUDNON09rL1ZaWU54bGhLQU94UC9QaE8xZnpYMHZyUTMrekZsSVhwbXFBbm9PY1BhMnRjdG5hVjBvSHBkUFhyL3ZNcldMNEtnRTlOOTgyYzZ1eElDcktxbDlMcWFDV0xQcndtZnVNcUlOZmNacnVmdEZhREQ5SEQyalI2a3RCeTZoK2VBZ1dZeVNSQzc2cVBsNGRkVm9UcjR1UmEzVUpwQXNRaThsYWdQM0dNVWdlZDdsMzYvOHk3MkZSbkFSa2ljeXhzRjhrSGFzM1pNaDlGL0hpTWk5ay9wL3E2aEQrMm1TaFJlbFhxdlBuSXZmVzlqTGxPSUNJSzREbkFCWCt5M0d0Y3drTk5SakFEM2crWlc5S2o0MlR2UGplL3BSZ1hqNWZFNHlKdmxoMGE4RCt0c2l2eXJWNkF4TFFvVEdtdFhFS3lHem5xeHVRc2hMNlA0ajEwbjh0czFKVEQzVWdLcFh4ODIxZkZ4bFhmM1BpcCtGSmFFRTZ1cTE0MmloT251OWVudk5lTHJ1YUVHT1lYejhkZUpxQWhVbDlNS1p0by9TM3E1YzQ5WjJvV0pCM1NxWGY2d1lpeENtNmF0SlgxQ0xZdjhlMUd4VmNYYk45VWVHblVaUHFuVERtTVhIeHR0Z20yckNZa0lZVFdudGVidklmTWRhaFprNjg1eitzbEkrVnBpaXZ5WkZZeTFwMXJ2UTMxZkgzOWQ2VU5pM3RrM0pKOVR5UEE2QjcxTmpQN01QVHpGNTErdy9WWGZJc09PcnRGR2ljWGlOWGszOUdvOVlQUDVuakhXSnhlWG5SeVJPWW0yKzExYU0wUnRBUmRYZzZma3U0UUxQMUt3ejdwcXMxcG5nYS91VWZ0WjNCdHQ3eFY1aWRKTU5acXZYeG1OV1Y4YlZOblR0bjk5SHJ5S1diNytucHVJYnFnSllRc2QrOFozK0RxWFc1ZHpncnZWNFF2SC8vUjI5aW1KYzhWcS9XRERYRnFKTjVYcWJ3dmxUM21QTWYrY1YySlZaNUpvWm9jWHNOM3oza1dFOVNQK29iZTZncm5kdHhNaklxVTB5MysxTHFGMkpXYm1HZVNKWS9aZTZQUktLNVI5eWVRbnQ4OUF4UCtpTHNISG9NTk9nWHpRZVZ1Y2xyQThRTHZyUXIvZGtkZXZKeWJvU1ozQXRyaUtVNCtLMGtZVCtzNFJGNUxBZ1YvR0lvU0MxRmNzL2F0YTc4aDVWeWJad1BvUHpPT09RUkR6dXJLQ3p5bnhYMjRWeTBrQ0syYnluWFBCVjdPTHRvNWxpK2ZMNU9rS1R6QW5rdldpZ2F1QndIV25nRUZvWTZBKzE3VTBJRXFabWd2MmRMMEtGVFBxQ2VQL3haK1VjNTNHaGNWaDVNc0ZMQ0VpUDFjeWJiNkI3TnZweDVJcklkdjRKK2JNWTVXUXVrOHp3NUdKeXU2SjVORnc3eHhlS1hOdkNaMllxL3ZlaStYUjkyV2FnbnJoRit2ZkQ4K3FTWkVOYms3MU1MZTJ6MEZDUGtSRmx2dHZMS1hMdUtuOVduOHI5SjBpTWllWFo5ZTNpa1BnTDY0L0lIZHhpR3grZWIyUGZna0N1QTNMQUpaSVA4eEo5VXR0TWZDTTVkdVYrN01seGNtZkp4dHJTQ0Q5SjNsQW8vejVMVDJva01vdkZUaWc0R0I1UDhWaVBzZDF2SUVYYlYrZFlvaGpPMi9Md1ArWHNFOHJIeXptRER4Z2M2VXJmNVIwMVBkRzgvQ3hGV1RuWHBqVCtMUDdJS1QwOE9ZN0R4YUQ0THRKakU5b25GTU9WOStJb3RhL2l1MmFKQnFGN1YvOVZSM2J4WkRhNWZwNE81M05sdlVXWU9qV24xcWhMVGNqb2dvNG5aektjdzZ4bnlkY3BmVGRld2Z4SHFpcC9aV2s3MzdBQmIxY1hXMmF4ejUzUWU0MTAvMXNodVEvN0JNNHRtTE53SDR2enJNcTNzVmxsWndDNUF1MUpjYmhXbUZHWjU3VXhIdGVSUzFNUm5PZGZmUDFvRGM5eWhPUWx6c1NxZVk5ZUw4dC9sR2VuYy8rMEVzSkp2cEVPcE5KNGI4L0tWZDRiY0lCN1lJMnE2dFhpR0NSQ0IxclR0bDlTTy9IYnZVS0NVYzZmTzVmQTdFNDFtMkhzQTBwQkJyamU5cnhLYW8zNWZWYmZvTEluSFBVZHhjR1RHUko5TzNhdDVUVWM3MS9CamtPS1Y2NnFnWnlSbXNiblpPekpiM3g3TXNiM1lNQjhkOG5QZy9RWnpxZGxrTWZaVjlWY0dKNmV6TCtJMlAyL013WlFKRDVvNVBXSWQyQmxNdC9SajVkeEgrZmtaZXc0bFBQNkQ1RzZwWDJTVU1iN1J0MTYrUmxCK0Rnb04wV01jMk8vOVRDeGlZVFI5WHBvVzF0NmJwL0tqYkRQN2tzem5zU25tUW1SdzdXM09FNTZYODIwdjBKcFg3enVyWk8vSjNVM01zZFF2bmM2QTFIZGE2akdxWW5kUDgxenJ0QTV2ajE3WGxoL01xZHhsR0dmbmVsbjZrZXlYNjBkK2E1SFJta08yQXVJTWUwKzFLLzlLek4yZ2FFcUhlT3dvOXdPY2RRcWVCUTZ4aUVPRlVLdmlLYWxlZERuOStjeFF2MEJKWmY1dkVpelZra05Lb2lsRS9FbnQvdjFhLzIzU3ozQ0xwMnY0WDkyL2pyYUViZzBuTUZuaWtOOUxtelFwQklIcFo5TDNxTGdBT1BmYlVobnFiNVB0Uyt2ZzZVWVhkbi9HcEl5dDdjZHAzcUNyeHM1alczZ2ZIMkdvU3Y0VG0wUnBxb1VmbHRPVHYrR1hhdTROL3FzZWtFZVJoY1Nrb2NoSVhXWk9QbDFwRXJ5TVViK0VlTFBLdmJhY3p1bDMrUFBobkovQjBiK3hHblN3SEJoQVhLbDk3akp5YWJhM3NGekR2dkFlRG93WTN0REVtV29lOTlwQXVsUTc2d3U5ZHZEcTNpMkJoZGNhMnZQdGFBdzA1MXFHazVlaURaRGFTMG4yTUdGbWJhS3ZxM2hYVk1PNytmVFloQm96Ylk1N2IxMkR4OGNNMFIwb2liNDJ1VkQ2anBmcitkcUsvdEtFVVdVZEFmSXRvb0N5ZHgzL0JVcW1yVDVXdUI3REhPZGJ0SkFvc1A2T2JrT0d4Q0V4cWZ6a0R1R3N3ZWRUbmdOZ2RkYmpuZVJjNkNhdFBobkEwSUNJRWZid0YxeHhGQTZyek1Fbk44aFNVNkFITU56OXBSY2FVUU9vSFBGQ2tMd2sva09JUWVLbk9ZSkVkUTEvbWV0VHdPTXJaOSsvY3h6M2Z0eTB1aW02NGN3YTY1UXBzNlFMRzBpN0NmYTh4MFFMYlhObGJld3NSTThkbVVyaVZKNzNWWDZLeitUNGpEdEx3UFhTanpGa3NKMHRNTnIyM1hJdXdDQWd0dzhkbE5wM2xFNFIxbWJZSWZzYzRHQjFxL2Rjd1doSi9nODB5Wm0zOEhlZDhrT1NPQUZhelMwN1A0SWlnTDB2cG5kTU5zZ21wajQ5NkN6WEVYa0JicEJnZE5NOGQ2alJFK0VFNXdtRmlpMTlraE90aEhUSHFPNkpuRFFwQklCRjdEQkxpQUsrSHIyT3dmODhIUGIza01RY2FGUVBIUWU4Tjl2Zk9md0RRZDR2eUt4Rnh6V2JtOERKRjN0eTBIQitlUlRPem5uNmdCNlNPQWdRaURIblRFditEUDhFRFVwSk9XTjZ6M29rK0pBZVJnZEtRRVVYd1JKeG0xdEY4cm5kZnFBOEk4TU9aOEJMd2p3cE1NYU5Cc2p4Y0tKMGdhL0wvSGtvRGdITFJmMjkwc0U1NE1FKytuYytXTXF2UW1RY2kwR0UyOWg3Z0xaenQ0UHVsQjNFU1FOZW0zZ0JaTFZCcllUcnpRZ3JNOTlLUDcxY3YvdnUzSHVsNnZ1dTJieGFJYlhoM0YyMXkwNDg1L2xiT3lzTmtEdVA0dytBWUtrTUFpUVZBTWJPeC85RHQ2bjFXbVlFa3F0TlJSeDIyVVNKa3AwbVl6YmpQVHc0VDVEVW9hNkQ1eitJRXp0TkhBbk5ZdEoxaTQwa3Rtb2JTWittanh3Njlid25XWU1CSHo1NzlRVTlxaHJObkc4Z0Q5WDFhaXhtQ1lzT1JNbW5VVy9FVGxtMHAxZTE1QVVLOXJkckRORHpsU2NVQTN4bWJEWjRuaXo2L2dyM3puTXcyT1orN204OXZFdVZLeXIrdTl2QVVQRlozamZXL2ExVkE4dDA1Wkk2VGNJai91NmxHY2dRNTE1emdGK2Y0MGYzTWY3Z3hSbTN3UGNXL2tHbkhXTnNUaDRqeU9KVGVZUXM3aFdFK0xQMUYvNWlwMzVGL3h3WktnL0NERkYveGc1Ny9mRDdEcDNHdXhkaFVwZjhsMlRrdWVPNnUyeHArUVlLbllTSmlSdktvRWFTZXpQZzhlbWtkT2NJNE5vcDhQblp1dUt4aEdPbHg5WklZa0NJZS9qVzBBTHFDYXB3QXZSRDhMUG1EOUxsMm5DNUJyUmU5QnY0UHo0djZrL1NEYWVFeVdqdHIxR2VuMWRvYUVqeGI1c0R5TG5zT1kwZ1VpQkYxOFRpSGJJK1VtSnoyOGVpS3o1RGkrRGxveG1FcldqWFppdWhaK1RpMEcvKzY2bElNWDhjZEVYRnRkL3IyWTYyN2NkN0RNSHptSGx1WDF6ZEErZGZNRUcvcHZHQkNYYnhUbDYxN1czZ2R6Y1JmTER4aytUQkJuVzhmdVVBR3pPa2xVWmVoWTlxYWw0VEl6WDBQckQ1NGc4V1Y0SnNhU3I3V205akJVN2djZ1d2cWNsN2Z6WitycDJOSzk3UEtTa1JMVHArUjdDb01nNGlBOFQ2MVp2bE8yWjd6djY3bURkTWFRNGtQTmFDN1dCenNTMnpSN2ZFUE1OT3d0Y0gvVE9jYTViUVlSVW5NdERqWUJWU2E3NVhodWwrOXY2ZmkybXVFV1hvMklRNUUyaG05WUxzaWdkYlNLbitRT2xxb0ttRXF1cmxRdk1KeHBLb2ZGd2l5OXdSazk4NDEzTGtCTGoySElacHFya3l4TzhyaXRQbmxCdGMyME4ycmlnZDFJV2h1Z3Evdjd5QUJjMDNtWkJpNndoNktXNzFqRUE4azlLTnQyMmo1RnhoL3hQUGtpaFlpWGh2RzlhdWxrYnRNUHVZOUJJbmthTGtuN01EcVdISm54R3NWWW9wYlZ3Qmp3aGhCN1BsWnJhYlVhd2lHT3lKcW5WR1YrM2RLQVlpQWFZbHN5b2JlN0c3Zmt2U2dnQysrdGhYRE0yb2M5RUNGRmxkUllvUGVuNzlPc3VNTlJqOUcyMVJ3clVRN0pPdTcvejVNMng3MHcrZHpNVjdPYjdRdHVGaTBFVjJJRUhOV1ErSlhYelFLeEF6V0RRdzlBYndWM0lJZjdrTTZqeSsrN2tVOXBVNk9Nb1VIL1htU2lJTnZXZHd3NmxFVi9MUG9rclFKZVoxdjdVTllLK2c4N0k4YmZvY3RQK0REaW5PdGE4eDN2L21jM0FkTG1ZYnBZL3BvdkpQNE5rL0dOejJnUHNaTm9BbjV1K2F5MTlGOGlqMXVTOGF5NklkcXA5N0U2MUY5OFpnUlpibUtrYkpEZFhrYUhDMlErMWQwSUdua1ZPYzRwazlVZVlQVHdUOFI4dEY3aWhtbWFRQzlQbkIySk0vam02UXkzRzZ4blJudHBMcXY2Umkzc2tPSmJjbElnT2ZUZmVoN01sOW9VUEhjTnNkbG94cncyLzZyVGl6NTVqdnhhQ0p1WXJNdXpZQjNBTklkVHNrWHBPN0MzNkNWb01sdmorWEJuTy9CZy9vd3VBWmhCVktCRmhZbnY4UG4yVUVPL2JES3BEZjF4T3hrb2Z4RXR3N3Z4OXFtSC8xUWljZm96YVBMbmtoWjRvUi9DRkhDa09GL1BQSitBelh2UmtTVURiWHlmazJleHNyS3hwbmU1eGpnd2Q3NmxqTnkzRmVlcnJFTUFDWDhiWjQ3YlRsbFQ4R1I5QWpwSjZVcU0rQjZKa0E3aDVyYmhqYkJMZkJUTFdMUUp4aXYzRVc5Z01URW1JbGFCdjFad1JZSW9tUWY4R0NLemhIU2ZobEE0Qkd2WXNLb1BwTnN3dWFYMWlHRGpSTW1yM2U1N1QvM0VhZzk1aUYyR2FMSUsyZFhUbFErekpHMWh2ME9ubC9TTzI4OWx5MG5kS2E3aW1XditmTyszTjBYZjlCSy8xK0dVNThZQ2NNNWw1enFIMFRvbTRCUlZzV2J3Umx6bEdqclR4WEJQYnpSdEJIdWdQT2NrUitzZVpOaHpNOVcrZE52Njl0Q0xrTEhndGttMm52Zm5TYVZuczNyYUlFNkVTV2VPQjQ2ZllWNVhYR05iUzhKeGs3VHVEYmFlbGdsOGR1MHQrNElPelRleXZEenVmaVFLUjMrZGd4TlA3dnJMZVJNeGdUa0ZOcFRXeEg4STI3YUhiS3RrZmlVb0dWdDBOSFZ4dFRLMVVYMEhNdVdpUWZUOTR1NjY5RjYyVVA3QzlnLzFxS0VQTmRCVzE4VjZNNGhCSXM2TmIxNVh0WTd6L1R2Ym9hUExxTm1DNEN1OUprL21Vck1uYk1Qa2J0emRoejFXMW5wUjRIUG9vVUg5M3RUMXFKNFQ0bTE2ak85V0dFZjVlNk5XemdaNzhiTDU0cjlnWDRwZzJNdlFWS3VWU2pZbUhmZnlDWWloRzVKcVdZUk9DbWhKaE12U2xtS2phSzdXNVZ6SXdiSCtoZzhOcVoyNGxoTERtTDdpV1o5L0xlWEpkT2x5NlE2bTlqWXJZQi92WTJHL1B5Um9QdFdja2QvNzA5UjB5UUhTN2J5REY3Q0g1dkg4bVp5MzVqS3NRQU9DWS92OGZROU5FaTM3RGN3NXI4QlhYMXZyNGI3YldBTzQwRTk5NW1PVHZpZ0Irb1RjV1lOOUhSTHh3RHBKVjdXMmJEQmZza0hIWVJibXdXVE1KSUticmNFUGY5cnhqTkhITWtESWZmbkV0YlRQeDVRUnlGOS90Zzg4L3Q0YXZKL2xEcU5pYjV6YU9uVVkwbGlLRERxN3NKNUhSWC9wdS96VXlWTHl1WHdCTTdod2FmN2dQVTJhanIyMVk4NlN6a0ZEdnhkNjR3L2xiY25QUXozK1FPcTNsVGQvWGVXbE1DVkVtOWlIbnY0Zkdkd2ZSc3o2UzlRemlIdVhHK002UW1EZ0pyTHZuSEZMU3EyT0RJdXg1YUQyQmdJUFBZRm11REVvVW9qdjBHbEljT00yRzV5U0FZYUpDS2JTM1M0aEVPMC9OSk1vNDNCa1I3c3ZGdWNJemdoYW5jZndBaHMyczd6RFVJRms3MUpCTzZoeTU3ejlHVG1QaUxlYVRaOFBjUlU1ei9qeDhYQVpPRXdhb1FwbXVzVUlIWlJKMUI5aVhoYjBOSmJXQjl6RFMxOGVlSVVYUHcvbmtqK25qWHNndkFHWkp2ZEVuUEU2OWdvUXlHUnY5eEhjQWpCdHpBejNyd0pGVytIMmMrSVlwVW15Y3U2cXZ3MDdWT280NGNQRWl6Q0F2M2hMaDBpZ2ZIaURnOG9mSmkwTDNmamwySSt0V3hIWlg5ei9jTzdicFJuSWNwRFplaC9sRlAxNnN5YitRYkI1ZEpZcEIwRFFOSjMvUU16MU03UzNPVDF3RmNya2tYUFJmY1l6K1UvZGRzVVp3My9ROUhTTEhsczVnZmM3SFZmbCtzaEprNkVCTTFIbEt0cDVpSmdCcWJ6VTI3Tm03TG52MkhoOHpRejBEOXFIYndXdTc4UjFwRnk3bUUyUWttOEM5dGs3OUhYTHNLWkt0cGtWem1ITnJoUDBrellWQWhPN3N2cEt0TEhEOGhpdjNkK0hDVElpUVJ2UG9LaForbDJ2bjJOc2p1N0Y2SGo3K1IrZmIwLzVQT25OcGJjWTZFbjlJc0hZbit3aWVDZWMxTEEvMThibEZ4QkFyWTZuTCtOWE9KSEw3MkRaKytJNjl4NzR2TVBTdFQzSXZNcVEzMVo3Q05FbWpwL3lkNGIyZkFNYU1EV08xY2hKT3FCRVZCTFgyS3B4cUc4OXB4ajRRcUY3Mm9TTXVkdzRiMlBmdksveG42Vmx3em90enNxVDhjL01WKzA0eWhLQm1oT2lwajgvaFY5ODFNNlNZK2RxUDVkTDExTmVwU2MrU0E5UHEzNFI1NzlOVW5lT1RWTmpLNC9aOGpHNy9XWEVidlA4VG15blhFTUYyeXVzZlVOS0JnbHlJK3RkRnI4cW1vRjVHc0Y5RkxjbFVzRDJvQzFvdkl6WkIzek5IV3N6NzUzTll2TlBjMk1LK3loOGx4eGRETGZlVFdHNXNTUEc0RlhPMkFVSm1NVXI3Q2ZZRGtheG1nYUpMdm10akg1Q0ViV3M1bGlHbVZUdE1IR2JCMW5LMC8zWGlwRWVwZHhyVHRJdHpoNGdYajhwMXA1TjQ5ZHhnWHI3ZXVmWi9mNDJVY0oyVGFvR3ZKOFAwU1A0NjhWTmI2YlJ6djM0dFB4b01SeEMzSFcrS3BSVnRGeTV3aktNV0lxb3M3bWx2bURDUCtqcnRTTjNwdy9UVlhoOW9MUFNtcm8xam8rN3M4WHdNZmUxNzlIUFhoTHpsTXo0VEJPdWgrY0RRYStudkNhNllZT1diYi9wdStENlJvMmZZamhBUmRHMWdmOXo1TmlMWW15ZDlNQnlXQkdZaHoyRzlNRzlJYSs1dWgrNjdqdmcraG12bjlheVVpR09ENkMwUTF2RUNSb0hibVVSdEUvSzk0Y2k2dG5lSHZoT3RDRjZVUERQVWM4N1Z0NHdpbm5nbXRTN29jM25PQWNkVkN4aG1aLzNFd2lZWStadmFTZGxBSVBiTjVCekhlVlJmYkwxQU9QZld0V0lEY2FmM1NiQ1d3bm5NMjlvRkRNNUM3M01TeW5hUzE4aFRuNTNEaFcvSUIvaVRyRml6S3prTEhSUWw5YlhraWwvVnB1UGg0NUt2cjNicEhCSDJyV1EvUWI5bzVjbjJLeHRBZGVVNDhaeERJMmduWDBJMklPbytURjlTbFpIbitiNXJmV1gzOGFKZ0gycEovdEJVbjRlUDZoL0R4M2Y1NFR2VXBubUJrWGZYdnRnOEFSa2Vod0ZHNkJHRTFmNWFRcEJmd0RCdEZxWEpqSWtrUlc2dlJDaDE3ajdJdVYrY3g1U3dZZHZSSSsyRmlUZ1pmWEkrdGJRcHRpOHlrMEl3SjRGeldETmNEc3dBT0NhT3AzRU1MeVA1SUNGbmRPVThZTUxHS281MTV1VWVhaDdUYlR4M1FzOXR2b2V6cDRLKzg4a3pJYkJaUGc4Zk43UU9EbjR1Y1BxSkt6T2hmM1VlT2ZZcnhIcHV2K0U1MGg3YkpSMDhKYjVnK3ZpdnpyZWUzUHYyK0NmbFhtV2hWaVI3Z3V0VjNkOGd1RFQ0R3lhUy9yVmp4Qkp5ZEppYnN0cUZhQnUyUWVneEQ2cHNqYzFXOVNsV281K0VTaitObkQxUHBuZ0VFVDJJS2EybGx3ODRBMjUwSGptSEJBU1FEVlVKczRmSmFHRnZZYzNvMllUWExCL2diWXZaYjNYZmhOblpsZjZKcUM5ajlkckNybGd0Y1FVQ2d0K2V6c1VGMHA4VkY1UUo2WWlBNFAxcXRtZmVYNFZQeXM4K0puNTR6bTVKUDVhTEtRZ1pZNWZVK1ltNEpCRnpnQm10TStSTmlrZkU5Ym1lYXY0T2pwSFRuMEh0TFlOZTl5ck10R01nSjZjRTJ4VzJjM2NmeFhwMVRIemsxVy9iaWFzQTZURDIzNXRRVjQrTWZKamtIai9YTjdHMS9LWDkwbmt4UXJ6bU8yUXdjaUdkRWI3QzdLamZ0bkZ1RzBQL1FPbHR6OWx2UWVSNXlYNnZ4Rkt1M1VBU25STWNYZXZoOWlVMFBPdURkcEZyelpCTS9ORGJlbkNlcjhTUmErMWNoWDRYVi90SGl0M3daSFhqdjBqLzBVbWdWNUw0UkV6bUsrdWh2ajRCWVZ3V0x1eDl4SG9EVGx5dmx2enVXc1hqRko4WkhuNW5zb1QvZnNhUks1TG5HbXJ6Z0FuMTAzT0k0SWhPMW9ZOTgxQ292bHhhYi94Wk90ZEpZMmM0bytMSXNWWlJTenNDSVVVSms3Si9RN3pFMVRjWmFjcVZPaWF6ajJiaU85WVJ4SjRjVzZtQjYxalRXZmcxMUd6Y1Bvam1udVpLVEV6VmxjbjN1QW9RNUNVUnd3T2RxMU01RXlHZkEvT3J0L3FibGhtanFTYUZoT3hmMU44YytYb0g5R25iOUhtT2Izb05iQTJ3WDVsVzFyV0x1Q1RISEVXdUJlL09wek44dm1FM0NBblV2bVFqOU84TDRmekxaMTREWllUbzMzZkRZcWJJZWRpMkp2OTVDY2NXQmVzWUxZTWYwVDltNitXaWdMS05JVVV6RzRGcnJmMWhCNzlTYk5LZjJmWUpzdzVwWVM3c2xkL0tmNy9KV3lSVEtLbE9JME5maEZubmMwZGZUeUhkVEJyMGM1UXlvYURMbUg2ZlBoNi9EOG5uZkx3MURIMktqTkdVd1FDNzRPYk16SGQ4bklvdk83UGxwRFByN1l0N2dXTVIvLzJYVHVwblNHN2dhMDZCdisvRlgzYW1lL3czTy9nY05xWE1WT2sxUVk4WGdXazFGL2ozWTVhaXBwQVc0MnVpZkpuYjZ5bDU3ZkRjd0N1Vmo1M2o3MGlKbWNEM0pGcUdYUzFlanNqdFRidjRuYlNUL2NYUExuUUp4Z254WnhmbHo3NE9pekwxdUFSMU40a1prK2ZpUW9aT0dacTdBTGdxdkJQUVNsck1wOTFTK0hWeVAvZzlaQ2JBT3MvZER6eUxrOHpoZDFQckM2UnNibjhYdWViTWR4dWwrOFZyeXI0VDFvZC9UdnErWElWUklzUm5ZQ3ZNSmJGbm04UDNoNm1kRHAwQlhXY3VQRmcweXMrZUpsdFBQa2krWVd2STJKL1lWUDc4bThnNU5BSzhOZ1F1ZW5JTmZZMTBjby9rbVIvK1JlMjhlTWJVVHNQVVBnWjRUM3dyamdrV2dydjQvOXRzRDJDWGh0MEo3QThLVGVWRzIxTHlibnY4ZStUWEVCK0JMWDZOUy90Vjh4UUxkR0lZbERIZkp4KzkxbW1VQlk0MVFFcVBydlVFMys4ZVgyT003KzNiNDdyVE1oVjhyWDRMN3hmNHZWUytCaGsxRytDVU9rMFc5UDd5MFdGNForMzFGS2d2aVAvQngyaUczd2RleDhBQmY3Si9IZUxyUTdpTjd5a2g3M29UdlpiZmFSeW1VUksxNFg3Uk9BTWZZMUsvcHBFOURXRVZmZS8yaGg2RkJUd3ZBZDNLT2ZZZnowTzRoN1h2UkFsS0xZTnk3c0pueWJWb3kyQXh5TzN3MWVidDFkeVJjTFI1cE0rZCtZNGxlYkw5eDhuUFo1NXptREgvaWd6OUdEMDFkOUZUVThJMjdyb05mQjh6SkI5MjRWemErZFJ1Nk1qVGxObGsvaTdPMmQ3ME50dWpwVUxldjB4TE5qT2s2MWY0d24wSk9nMitrSjB0bmZsWXhrZTVma1NLblhteXJaYjN0N2tJMDJRK01sVDJYaDV5MndKL1Eyd3Z3dS9wMndDL0V6ZzcrbTdwR2dTQy8wUkhjNmw5K2NXNE5yVmxleHZRdFF6bGVCY3VCckEza0pOczRYMjE0WjBUS0VXYXpIMlgySlJiL3E2RzU1b0wzN1hnZmgxbFhmSmpBMkkva0E2U3ZZaEQrWkpQUFA2bGJDeTd5Y1pzbExLeTcveW4ydG4zdjdDZDVSQkN0eGwyR0dTNGZSZ2dROThXcVY0QkkzVmJwdnBYc3MxKzZ5YmJkQUpIWGJNU0d5bGw0RkE4ajR2cGQvQzJSdU5XL2p2YTVnNDVkaU13YkFtZjNaMldLUVYwN2N6MnBuUit2dzVaTEV2M2dHS3VmRjNic1hOeURQSElVL1lYUElNQnV1VXEvZ3JKQjFZU1dKSDJNclN1ZHVGMHN2OUwyZVJ0OFNDQjFyUzBHVkx3dmZmcHVPVGpzamV6bHMvRG54b2JIdnJUdjVRUFhhRzBEeVVDbi9wVENxRjY5V1ExQzFON1J1dzBMNm1obm1ORnp6U25RWWE5OEozbTNLTDhyT1M5d3Zlc0NJeTdDVDhEQ2daWGl2aDlqeFNOcml0NUoyRnF6eU9ubjd5Yy9OeVQ5YlZIMWdEaC9DdFVyTzlJc2I1SHptSGRTU1FWMzRjbnEydWttSVRLQjU2TjVqNExXcFpoZVV4TCs4SzlMM0tXZnZOSzc3Q3duWDREN3p2K25pTWphU0Jxd3lNSzdlc1loeFVpWlhnT0J2cEwyR3JXYS8yMWJUV0hsc3JFWjBjT0QxdlU1KzV3dnFKMWpnVDBBWjhvQnk2Sm9lQytLWS83Rm40R3ViU3R1cVYzcSs2cHI2YlBieVorMjU3NW81T2ZwLzBZR1gzeVBKa0paZm1YVkcyOExPdzFhcGtST1Z2Nk8yU29HYUZaQVY5SDJ3RW1MUnRyK2RuSTFVMm05Q3hWU3JaWXhJbkE0eHZLZGhZNGR2bmNYbGlyeURnUSs1cXplcGcySFErcHR0L3dWOG16Ui9rWjMzdnA1UGI1dmYwQjlna3hCS1d4cFRFM1BvL28rQjlkeStLOFE4UzNyWEY4VGU3aHNINkIwblBTSVBmZTJiKzZIMlh6cEMxQzYwcjVDS05JYmpWVzZCaWNLNm1kaFJRSjJOZkRKZnZ5SEhOOVlpdm5jdWdKU3UyRWpObHFjZFMyS0ZYbncwL05lYWc5TldrOE11a3NRampIZTlNOGxuejRWV0pKdm9ZM1BxVUl3WDVuVHZmYi9PbWtIdnBZaWpuUGpsakpYRTN5UmZvUHQ5V1o4M1ZJdDlWWnMzRzcxMlNmajA2KzZwQVAwUEZQNjJzeHJtWjlMWTB4U2Z2cEs0RW9IVTVxalpNcjhlenAzNlg4NzFsZC9lMnp2bzJCK1hkWHdBaTBxR3g3cFJZcU9jZmZ0anh5R05ITFhPOWJ3OU8yUjBjZ3BwaGZpQ2xJbTl0M3pSWDJFVmRpaXh5NnlyUmdmYTVGL054K2JQYUhQN2VXd01VV2gxNzJNZnVLbk4zU0NrM3hPOVVnMWtOQUNXNnU4RnFDSDVVa3Rmd2U5Y3lYN1VhcFZ0MDZYYWVpQnM3NzM5UGZRK3R4Q3ZleUROeCtBOGxSNWpuU2EramFNZmcyWTdUc3RSNmEySzl3b3hackgvNXRKV0ZyUGlsRGJQRmFBdVNCUVQ5ZlF4bldlaDVLNmpSeStqOTgxMEttcnI2R3FkN3diWFdGRmxZUzRuaFdiNnllaC9NemUrRmNiR04rR1pQdk9ta0JhMFY3V2hlSmpaLzI3NHM1R1B3VTd5bDcvNVByK3NRMlA5Wm1kMkc3OS81NG1QZjk3Vk1Ld1RmMWh0UGZuNDhoNnR2akRDbjJOdUxneEc3THBMQXZLK3dzcEN0MituWXZuYzBWRjVzdmNGOXRTZTN3OEM2T0xzTVZxY3UrUEwzTDM3NVFpaGFnNzJ0cjY4Q3g1M1EwSTRkTS9keDYyR01ldy9SbVR4OFNLeU5GdTd1L2ZST3psSDNxTVhJYVM3QWZtczh4cXB4UVV2TjF5UE81ekhwMUZXeTc5aXVsdDhlNTAvVmFSS3J2UStPdzhwM0JTWS8zOU40NmxmZEdxUk5lQzZyMC9tc282N0x2V0hsdDVOcCt1QlFEUlU2VGpwY0J0VUZwMzV6VUZyK2RyeTN5WTlDVTNnbmZXOXVVVVByTzk3Y0FlaDhZSHlpZE8rMXk3bUsxenViclpQU005aC9aT0orcm1FbTRzTGZ2dXEvNWF1Y3Rla0E3MHpIMGhZZDk3YUt1eitqY0xVYjdoYzYxckRmODMzV3VVU2tKZ1BhRjArSjhLLzA4VWJFZFE4eUM3UzhmOWJMemtablNXQ0Qwa09nSTNHc3VmeUV4dXNlajJ6TFZxM1lyR3FPVnhpdk5ON0hhdFQwM21GYnV1YVB2V2cyY3c3bnlZWWZremZGOXZpQmFSVVlNVkJPczdrWXBPdGJpZVd2dmF0N0srelBCOWFPam1RWGtzL1M1R2M1enI0eXM0cHpWWHM5ZFNjMElQSkJBUWFOVVg5UGFvVkFleTJnc1RtS1lhNzc4cWRLWEs1U2lSVktWTUUxNFdPdE41MHdCUlkreXdMVWF2dk13NWZOa2dmclE0VkwvbTQ2WEpHR2FuUHBDZ2I0TzFDUEpLUGN2RTJQTjh4anJlK3ZYcXhPSjlCemZQZlovazQvWWZDRnlLcVRtV0ZWN3NVaXY2UnV6QjZBaklSSWd4MkxNTDA0NkJxWHpQaG0zUkk2Kzlad29DUmU5cVlqOVh1cVJDOXJ2eFY1NUYwWm9DTFhoejdYaHlVK3hZZWpCS2FBUnU2SFhPRWFHUGdOYm9OZEFSYzlqQzM3SjJVK0o3ZnNyWkJ6K0NQSGZ1eGE5ZDAxOWQvMVVmSS9BdWhWam03Q21yMUdhN0JDRGNHZlhiVDVjMkd0U1o3L3E4MXNDMkFBU2EwanNYT3RkNlYrWjdEd3I2QVQ0R0xpMHptWFlQOEg3dmgzM3dQa1BNdlFWbW1wRGUzVFE2WWprM0hjdEdGOW41OXYxdUhyMHZyamF0WlBJR2Yza25vSDNsem9MbmdsTkFkRGIrTFk2OTdFZHREZUF4ZjdEM2s5cFB5bnNMQnJYN0EzR3pVak1KOVJQT3ZTbjcvSzMzeWk5VXVxNzFpd3c3T012RXg4Y3c0K3dpZnZrV0hYNmlwUWE3Um4rbTZ0MUVPcXVWeisxRzU0Y0p4d054TFZZK1VvdDJreEN4VjVIYmVGZTVLR2YzY1YyWnA3VFgvN2tQdmREMGVmdUtRVU9ZM0szMnAyM3dQbkIzZk56Y1F3bXRSZEtyL2RLNytlYVRSd0RkNVhjZGw2ZW8vMnpkcEhjWENNWitwTDArOStYTC9tR3FxRDBzUE1JcmR2ZWR6c1RWaHV2WDJ1YXZPdE1ITGptTERBUytmUnZmdXE1K0RFKzhHTjY2ZUlZVFVMcHA2dkViOWhxVHZ0d05RWk1FelphUy8yTmVVdnQ1ZzIrNlhSZithNi91a3VlQm1PV2tHL1ZyZ0Y4SDc3TEx3L3h2WUJVcWF4bWdmd3J6Zm9NcE1JM0Uvd3htWTJLeTdFQm9YUDdodVJtR2pnTUwyUWxmcXBMcUcyeC9RSnlwWFJ0bHlCTjhSTjZLeWNValNEZDVMdm0wWlZOS1ZTdW50blR5TzAzMzVIUFpHU2R6ZGNnVmFlaHBPYXg0eldmQzMrYmFWeWNlVXMvcFB6OXpNNWNCZHNPVUhkYzM4c0wvdTl1Nm50Y3BiMjg5dnlVOXJIdW5zeDZyZnZzU2ZyK1NZMkZ2amRDRlcwMmZxRWVSNlAvNzlQakVJbWgrSnI5NmI1NVQ5eE5xRTNmRzJPOTlSK3ZvV0xoYytuNDN0NWlzYzhBYzVVUitvWDZlNTdXY1NpdDdpbkc0U3B0OEMzdmxkRDY4clMvUVBHN0lkOFBPVTdOK0hEMlB2ekN3TmJNNzlNU0JkNTBYTkJoL1NvNE1ZbkQzRHpjNzN3MWs5QzlCM1poSTNLbUVycWJuRDcvMU5hdVVpamVtRHZUNzFLRWMrZXM5NzY2aXpaNm1uL3VHQWU4bjdlZU12OGw4SWJmUDl5T2ZxSCtkaHF2UXNYYStZb1pJMXM5Ukk2K2pZeGs3UThuKys1c0xuVmJQT1h2SWVtMnRBeW9XNGJWOWxqUXYvVmZ2WVU5QzJTN2NjVi9DL2RBeDhxRzNJUDdUaXpYckhjZlgzaENzZm1UNXhsbGJ0YmgrQkUxb1B2Z3QrcjRRRnJUYTEyeHVaTTFlRzl2a2RVclgzSE1hSXZnVnp1TmQ4N01ESVl2eTBtWTJudGtKRE9QeUYzR1VTdTNyeVNjNW5TanY4bzVLOThUQTFTZW03RVNUMDQySUluNEo4eDJoNGFhWVh2Qk1SeklrbERNeVZXY0E2V2J4WDRDcGFHb25VajNzQlBTdXg2QVJLN3Y2SnRmS0dmNkdKdjRFMnZNdVMzSXR1dzdUWHlPTmNMVWp0SDFPdk11Tk96dExUa1E2dzFUK3F5Q1N2K0VXb3ppRlY3ek5aZFV5RGQ4L1YxeEg3a0d5U3ZvUFRUVjEzeE9VQlMvMzVIZmFkZU1nakx4blA2U2NXb1JTbnY5R0xWeXFzUmZ4dmQ5TCt3ODY3ZCtwVm1VeXJNVjF1UzVOWjkwaDQvTENycTcwMWxBam1JYVpxUmZROFdlZWJKOXhQa0hyRFcyUlZjcjhQMFpvVGVzbUNHRTd6NDViNStoTHJWb1BILzZuLy96UDMvN0ZDNFhyOVBKcDkvLysxT3dtdUwvR3g4MlA0TEhINVAxcDkvL24wOS8vL3VQOFhxWjdNYi9PVDRFNlNvWi82Y2tmL2xINHgrTmYwaS95MS9rencrZjRCckJKa2lXY0pIdEtnbzI0ODVpTS82eEM1SlB2MytTMTUvKzUyK25GdzJTWkxuL2U3SmNybEFRenYvK1l6eVpyamMvTXU3aUQ4clhCK1hULy9uYnAya2FUTWFmZnY5MDhxdC9icGJMWlAzUFl6RCtQUnJ2eHNuZm0ySDBFQ21mVWZqNVMvRC9YOGVCM1B6OE8vOHpHYjJHNC9BaGtzY051ZkVRS1dyajY1ZUhJUGdpUzErQ3IyTWtOUjlDS2ZnU2ZKRy9OQnVOSnZxc2hvMkhUMy83TkYydnQrTWZuMzcvRkc4MnE5Ly8rYy9pTnBTdkQwMzEwOTgrTFZmakg4Rm0rUU0vL1kveEtwbUd3ZnJUNzlMLy9PM1RldnhqTnczSGEveWIvQlY5K3YvOTlzZHl1dGlzZjl2RTQ5L1FkcHBzL2o1ZC9FWi8vMXV3Z1ordk44RWlncC9Id1kvTitoKy9XZU5WRW9UajMwNWV3Mi83NlNiK0xmZ3RYcTQzdndXTDZMZlY4c2ZtSC8rMUNJTlZnS2JKZERNZHIzLy9yOFZ2di8zOXQybjArMi9oK01mbTcybXdDQ2JqSC9pbnY1SHIvLzdiZi84WXI1YS8vL1pmbjViaHRQU1U1R1dUdS9pdlQzLzdiUkdrNC9KMS92YmJidnhqUFYwdWZ2K3Q4US9wSDQzL0lSZitNUTZpNldLOFh2LysyMy92eC84ZmU5ZmUyemFPeEw4SzRSeXdkNEJsNTlGbVhRUDVJNXRtaThYMWtVdDZYZURxWUVGTFk1dHJpdFNTbEZOMzBlOStJQ25Ka3F5WExUbHRkK00vZG11VG5Ca095WmtmWjBobXV1QjhLY2ZvNC8yWGxEU1VoeDdEaXF6QUNlYXQ1TWxRS3BUSXNneG9PQ2ZNbVdMaFkrYVlabTM0RnBDcllPNVM0aTRYUEpUZ3hKT21YYWUzeUZVd0YrQVIyUW5mTEtVS2xwUW9vTlR2aEdtZVZnVmIrS1JBTUV3ZENhNEFKZHV3emRPcVlMdkNJVldPTmFlZGRMbVFZSUVBRDF3c0tjZGVlcUg3UUNpUmdJVzdhQ05DaWt6bE9FOEZ1QXVzMmcxd1JLU0FVYS9mQTRhbkZMemVXSWtRK2psRHE4QVBLRmJXMGxiV0RBVXR0T1ZuTDg1ZWFEL2xZMFptSUZWdjNITWNaOEtPMEIwUGhRdGo5Qm5ETU9FempFMjcrY3ZjRTRZRDhpRVdlblV5WVV2Q3ZERjZpMzJRQVhaaHdueFEyTU1LbXlHeUhmNk13WW5KNkY4eFkxeGhSVGl6QTRuUUFxZy9rSXVoZHNGYUNDZmdsTGpyTVZvQ0JCTldLU0FPU0tWc2Q1YnpwZXZ5a0tsU0FYRkE0aDlNVDh5dlRJblFyK0VmejljdWhFZ3ZwdDBsYVRSVURTVkpqMWRXa2xSUnBUVEp2N29RSnlHMm4yYnlzaHloOXd0QUxtZEtjRXBCb0JtaFZDTENrRm9RaWU2TUNUUW9RME9VeUtramE2QkNZYWJ1b0x4SHVuRjlUNXlJN0FISCtzb0kvQVlIdGNQc1JLaXNjcmlUOWxGbHcxdmJ2Y2NBZW5ta1Z3TDFDZzN6cE1ZMFQ1cml2VHJBVjRyNFdvdFZBL3VxY1Y5YjdvM0FYelg2YTYrQUJoQ3dGQU8yNVY0SEJDdVFZRnZXOVhDd0FnKzJaVjRQQ3V0UVlWc0pHa0xERERZc0JvZHRKYWxFaUVVUXNmM0lsK0xFQ1p2MFdzS2lHLzJUVk1EVUIwNURINjRvSm40Vk9rcGlGNlVPYXc5a0p3TndUVTNzdWlEbEcrNkJOcVczZ0wxZkJWSHdqcmx3cjh2ajlqRmRBWCtFSUZYOEZTR3B1TUJ6R0tPVFY2UkdOZnAvTXk3OGp2VGpnMGZ3dDY2VTQxcXQ2Q0d1UUJWaWl0MEJEdFdDQy9MWklxRGxTQTRJSDZid0JnMmxBbkhMS1ZUT3BMUW5uekFSMGlSMGd3UHlTdkF3MFAxTmhJbVZPU0Q4UHU1bzNISDBNVTBzS2w2Qm1Pb2lTcVRxb3dBcmQzR1BqaEJuZEsxbFFFbVROWEwxc0NJRzRFbGJzUVdxN1VwRktiQmJwcHVOR05YS1NlcjFVZnhQd2pRU2MwdVU5V0NVdGMxdzBwdjBDdWduVXo1UGJRNnFnQXFzZ0NrWmFhV0FuQzNQa1hJRllBWHhPRzRUeFo1UHBCNkJ5RUNsTlYvQVk0VXA4YkFpYkI1aHR3eXNsN2tXWm1jN1JoOHo0MUt1dVkyVU8rNUhydlEreEkwZ2RBQWk2cEwranBYeHc4eCtud3ZNMU9EQUU4L1pNSnd3UEo4TG1CdXl0eUVGdXdQWVVMc0RMVGdYc2RWeGtLOVY4QnBQZ1c0c0VVS0ZVM1lZRXdkSGNXZXpJZE83Q2lWQ3FIVnoyNXI4aVpodEc1RkljQXA2VHdjckVPdUUvOFpNSDF5THlWSjcxSVU4QjlWSG1VWFRSeDVRVUhEZm5uL0NkQ2dWVm1HZWQra2FEUUpaWkx1VEFSZXdJaksxL2dvN2svVGlFUjJabms2RXpSdjdNMmZqK3ZYOHU0V1pkZVdSTWlyNDYyb0ZzNnphZWNwdytydTJHOUhVS2c2cWFJVnVSYm82aURvY29WLzBkS0NVc0RuQ0RNWDRQQm93aWE1dVg4cCt1anZTN09nVGl4MkhWdVFBWGJLMVhiREc0Sm0wbWJUTG1FZ0VmNFJraFNrd2hSVFhmQ1A3NDJoS2JIRFFBZDdFUDdvZHowd1g5aHJJZEl6dUVGRzZqaFdaaGpXZHI0d1U4VDAwbVFrdmRoRmdmQXcxWnB6MEFUV2E0Zk0xbE51QlFhL2RrcFRIdTJOajNtNlhFbkNwNWdJa0Z1NkNyQW9ocFBucENGMmlnR0tHQkFSY0tJa3dFcUF3WWVBaExicmUwVVUyY3NHcHA4c1pQS0JJaWgra0VYNWd4Znd6TFdjc3dCOTA0TEpncnFYc1ozMnhuUWp5dnA4QjhWOEthRzJDY1FPWCsxdDA0c0lkS0pvQTI4RCtsd2RTQ1FDS3AzSkFXSTY2cWRLM0Fia280V1ZoZXlHUEZnTVZDOTlQaFI0VDhCTUprUHFlaWc2bGZ0WEE5Z0d2TlpFRlZpRXBSRGQyKzFBRzJHcFhSbHZUVTdzMDZuTXZYWUhiU2tRYkxaRTlnbDVkYUdIbnZsZjNPQzdGbmxlQ2VUT2J5bmh5MkROSEZYQitCNjZCaHR6d1VMbVozUUxlKy9HYlluY1pCZ3JMWmF1OVNra01Jb3BORjBZTkNxaTRuQXVQc0pvb0FRVXM0WkEwaXdJTU9DQkYrckdqZmppMk1XeS9SMGRJY2VRdXdGMWFGNk1Xc0FIMWVrY2RNbWF3U1dlaEhzdFNMdmlEM2tDWWlmbURSTGJRN0JVRXVGeDRDSWVLKzFnUk45S0dMSnExcGVOVE1uTnM1TWZIUVN5SEFPd2hpc1VjMEFyVEVDVGlNd1JZVUFJQ0pWdlVKdDB2NFJod1R3NHBueHQrSmtZUlVrZ1N6UXcrYVowTEFJUUZvQmtYSmx4cHRJSW9uN2ZsWEFZNkd1M1ZQUWdvWC90NllMVDdzMmROdHRkZENkRnBFaGpJVXYyZFQwc28xQmw2N2M5Qk9NQzh3Q1NmRDJINDQ3bnZKUHh5ZnNDREdRNnBLbmNESHBFdVg0RllWNnlFdUFlVXVLWHJkQmxPUVRCUXhiN3hvVW5Rc2VLZ1NtZUtxa2lEMEhSQUVBZkJZTk1semNqbGZzQVpNRFcyWVlBakpFMWdFVTNYZHFXWTlucVI0aUNnYTdOZWJrMjhnQ05mWStKTktGcXJ3T091SEtiaXFBUGZRL0Fwb0pnd2lRQzdpMVNRZGZCSVhyd3NPTFlMazkzQ2JqdFJuaEdHS2Ztc0FYdVdlcW4vNlJodGRJbHFEcUduR2hpelBkWmRBcWREZEtpVEZGQzByOEoyOHkvN0tEa3JzSEd2ZmIzYW9uVHF5cVJUVGQ3TlZMYTdzc1lRdUU2eDlkNnJNMVk3K0xUOW1UQlFEMXdzQ1p1WGU1Q29qc2tpRStod08vR043cGxibzU1Tzg1emx4RnFrTzV1THRodVJiM2ozazJ4RHFyWkFCNDNDTnMzSzd4Z0thTFJ2clV3NHgyZEZteVNlLzI3VHBpd3J2OE84NlNqQTNDUlZXQjluM2plUVg1d3QzUERiTjFQNEtBSElKcXByc0FDNzFWMjduRklqNVIxV1pZK2txTU9wcDhNOWZwMjZ0cmY2VG5yM1dyam43MDZMUllHR1BaU2F2WXpWNlYyV3J2WDhHSE56dzZ1VkxnK09PWnFuZkZNbmlycFdYNE5FY0lyNzk1aGszL0dRd3VIbjUxYyt0TkR3NXR4ZUhpWTV3eXlqNDRHbGdiOHRlaWJ2blJ3bXRNVUxwWUw0S0tFdUg2UFJjZnhkWVRFSGRXTit0ZldxVDM5em9jeU5CdE81dlJVUWtmaytkYkRUM2J3V2EyVWZEV1NvRnVraGRXOXVvNHBuejg2S2RKSFUzV01oNENDUUtldnhNb2tnN2JVZ2FnUGdlVWdWcXk1T3RZelJpZEdrRWxqQmZCM1JVZXNBeHVnVzdDNExIYUc3Lzd3bUN1SURkT2JJTzJlQUhnUlJObnVSRzRxaXc3b05KbWlzdkpoS1dpSDZRL1BIZnh2UVJDanB0UG1Tc1g1dnQyc2paRzlBUi9QME5XRkxPVVl6VEtWV0JJN25yeGtQNVBLUWVvaXJCWWdISWdIeEZRaEJQRUQvL3U5UDE3ZHZyOTlmMy8xMmQzMzc0WmVyNjk5dTN0MiszMGpoaG9LbzlSVm5DajZwVkk5RXlDN2xXODV1T1ZkalpFNHJKMlV6R2ZtRjgrZlB6MDdSRWVJK1VZZ3o5QzRBZHJjZ003V3BLOEYxdVIvY0NENGpGRklNa3RFTm1TSSt2SXh4cHkxek9UUG5na1JheS9FYVNlbElmOHpUSW1QME5WNFdTWXVCeFZ4bStxY0ZObkRYeVFtc0N4d25XVWdYLy9qbnpidVh2NzI5ZkhOOWQzTjVkZjJ2N2JyMitaS0w0c2RMdHFzSDRaUVMxK0dDekFtN0tMNG12OTFLVC9FcGxuQXhYR0V4cEdTcWxUZU1MMFlOdk9sMkV4K1VJSzUwc09lSmkvR0w0eGZIMjNWc2xNSWgwVnN5RjZjeVgyZlMvQ21aU2Erb2NjM2pOdGxHd0ZaYncyVG5WV1lVc2xXUVRabi9MTGcvenBjZ05DTkF2UmcyRlJiZVlMVVlKNFprd0RaUENtd3FwdDFCWHJTMGU0dy95UnE1aWZ6bDZMaTRjVFJLTmUzem95Y1ZGaXJVSzNjS1kyTnk0Z21DZkRLM0YwcVFpeGxTZUFub09mSUpDeE84Rm4rMDNLOUFiU2ttTVBvWUxnQlR0Zmk4VlpweTlabmZRUkR1M1lITG1TZkg2RFJiT3NPRWhnTGVMd1RJQmFmZUdKMWtOVUxKQ2hoSWFidDBTRUcxUmVPaFNpUTlUeGNuTjZ6M2tFTzNYWGNsUnZaKzNVWkxQdG1haDlvSitseXN4K2pzK1BoTnpwcHQzY3hMWmxnUWp0SHpZNytNMXZtekxLbHlkMlFNckRZUk40S3NDSVU1WEVzWFV6TUpJNitZbHdsNzd4aGRhLy8xTTZFZzExS0JuL2RrUnNqOEcwdnBqeWQ0TUVZZkwxKy92azhYMlRUZkc1TVRMRm14NlF1bG1iN3JSdFljcE8xc01SSGxCMVh0VThWV29pSnZXU1JJVUhUL005Y1JrOFI4VzNwSnRsSlE4QU8xZmtuRUdQMzVaZitvek80WXRmMUpqY0w0U2hsYWJRYzIwOEoyaWppemdiSkdzRFBiNUFsN2xtTFB2S0srRHdCYUpMVkZaeWEvdGhNV2RiRzdBTWNqd3VKRTg3WElndTJONnI1TGdOWU1ZNVZqdEVCamdRYk5UeDREMEJRSjgxVWd6UjZDN0FWcVRwNmZuWGVHYWs1T1IzOWRXR09XZXgybUtiVUozYUdhTFRrU3lKRWxMY2xuZUswSFAzbzdvenZnVXBGVDN4MjROSHFSYkFmd2tzcU1Id2E4cEtYcUZMeGs3MzBXUFRCaUg1NEJkeWxEZnhpOXd6VkdrOTZ6RjJmUFRqMzg0OG16MGV6MGZEbzdQNFhub3hmZWFIU0NSOTdvZEhZK0F2enN1VHR5UjhjdVB2SHdhUHJqR2Jqbm8vTVJuSjcrNkNaZXFCRmd5b3Y1QkpqK0pvQnBjNnRmWHVRbndhWVdCZXlCY013YTJ4RmR4YSszeEsvV1hReEJ1U1lVRi8wd1RMOVE5NFRQbnZEWjN3Q2Z2WG9DWjk4Y09JdmIvUmt6TjFhcG42bWVNMTM5UkVkV0sxKytFYUMzelRSNU1EUzExTzF6b3ptK1ZjK043cDJtM2gxQTFxZXJkMENQNmFNYmg0R1BHWEU3eFkrNWd5T053Rnl1elJPYUswVnpHL1R6VjhSelcvT2dFMEQzQk1lK0VUaFdlc3FtTENPYU9uZnpCT2M2aEhPblQzRHVLZGEyUzZ5dEVpdFZ2SkNad2xBZmtwY3hmN1dML3lyOU1tWVRYTFh2czd2cEZ5RlhKNWdHQzV4STliOEVuaFdkd294b0h1VDUzUVdYeXJJcE9CaEVQR0NLcVBnY25qMStaRThZbEowLzhybVhlbFBiL0xHUDZHSG4zdmlrMzB2azc0MTdjUWQ2WC80ZkFBRC8vOTlNWGZjSzVRa0E=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-28T23:58:29Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798502309"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: U6Q5K6PGVX6HHGVNAOLI3AZJEDFTU3VIUZY7RHMOJA2HHSUDRPKQ
    zaentrum.io/values-checksum: b8eca8c508d55a7cbd09fc9b81c07e51
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "418"
  uid: 923af98e-6ce9-4efe-be31-a611d4e1499d
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-28T23:58:29Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "446"
  uid: 12af5bbd-3941-4385-a2ff-517ba60f3c19
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: c32d16280080a07b783f64e0de91b9e1c263080ee99155b3de8ed689eeca548b
  creationTimestamp: "2026-12-28T23:58:37Z"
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
    uid: ae37a05c-aef0-4f67-80a5-47c5d908e277
  resourceVersion: "842"
  uid: 6f86652c-7b45-4135-9fc6-686324f0d80b
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 45060a745dd36d96606563f50ee8169fb9b7bc8e14fe3ed425fad418b55bc631
  creationTimestamp: "2026-12-28T23:59:00Z"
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
    uid: 790ea305-f217-4339-af67-c1c452ae0596
  resourceVersion: "1033"
  uid: a474fdf4-6121-4be8-b4b7-efe9f92b6501
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 33a01726-7d46-4b89-b059-c71b40a76836
    zaentrum.io/provenance: owned
    zaentrum.io/revision: A7FHQ7NQIL4YCQICFSP5CRKUEB
  creationTimestamp: "2026-12-28T23:58:36Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "838"
  uid: aa67877d-b568-4be2-9b84-18a735bfcbe4
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2026-12-28T23:58:36Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "839"
  uid: 815ba87c-4251-4a19-8bc0-efe524fc36fe
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2026-12-28T23:58:39Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-r56bnmlsub
  namespace: zaentrum
  resourceVersion: "972"
  uid: 07bd2030-aa8c-4135-a5cb-2799c6a23d9d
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
    zaentrum.io/applied: 33544aef18b2030a59a1938f5340a667ea3c011d1588997c54a4fd48bcf89f54
    zaentrum.io/owner: ae37a05c-aef0-4f67-80a5-47c5d908e277/example-data
  creationTimestamp: "2026-12-28T23:58:37Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "860"
  uid: 7536d27c-abba-416f-854e-8a223ad15cf2
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-7536d27c-abba-416f-854e-8a223ad15cf2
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
    zaentrum.io/applied: 5df2e1a34555164a9def23cdd69acaa21cb4d84097f7812c84ce47baf60b33e7
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-28T23:58:40Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "973"
  uid: 7ba99227-64b5-45e6-bc34-94e2f43e15a5
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-7ba99227-64b5-45e6-bc34-94e2f43e15a5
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
  creationTimestamp: "2026-12-28T23:59:00Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-52cff6e62b4a6c62-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 790ea305-f217-4339-af67-c1c452ae0596
  resourceVersion: "1041"
  uid: 4c4399da-9524-4c92-8ad9-5064a5c2b8b4
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 8c77b41f835880edad90775c7d4fbd4cb5cbc8157099d5ec3c6254f753fb059d
  creationTimestamp: "2026-12-28T23:59:19Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261228235918-6ce58f
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: ccd81d9c-3971-4f3c-913c-0865b197fd6c
  resourceVersion: "1310"
  uid: 3d69c6ca-40ef-4359-bb4a-29c7fa2b49d1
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
    zaentrum.io/applied: ea4602f3d7c02667bbe8e638ebab93db4c4879c9840ebc2804d53ac118f79fcd
  creationTimestamp: "2026-12-28T23:59:19Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261228235918-6ce58f
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: ccd81d9c-3971-4f3c-913c-0865b197fd6c
  resourceVersion: "1317"
  uid: 5da02acc-ea98-4430-977f-bd7d829a9c9d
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
  creationTimestamp: "2026-12-28T23:58:39Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "920"
  uid: c3a89c60-a647-4325-af7e-e09399045574
