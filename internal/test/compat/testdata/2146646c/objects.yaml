---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1361"
  uid: 2328a790-06f9-4952-b7d5-3ea9936a3b6f
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:48Z"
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
  lastTransitionTime: "2026-12-29T23:51:48Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "470"
  uid: b59680dd-ddd0-4464-8d7e-010f5aeadc10
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:39Z"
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
  lastTransitionTime: "2026-12-29T23:51:39Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1363"
  uid: 785b0aef-0b40-4921-8cf2-ae5d66ddff85
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:56Z"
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
  lastTransitionTime: "2026-12-29T23:51:56Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: external-secrets
  resourceVersion: "869"
  uid: 744943ee-7bf3-4cc1-9d2f-2c775ba91dc5
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:52:03Z"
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
  lastTransitionTime: "2026-12-29T23:52:03Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "739"
  uid: 0d59985f-caa0-41c9-9780-10976c067d9b
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:56Z"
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
  lastTransitionTime: "2026-12-29T23:51:56Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1390"
  uid: 671c10c7-c8af-4df7-bb88-b9e192d5e6b0
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:52:59Z"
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
  lastTransitionTime: "2026-12-29T23:52:59Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: redis-operator
  resourceVersion: "730"
  uid: ee8262b9-1ff0-4a95-bbf1-e528f8c9b463
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:55Z"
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
  lastTransitionTime: "2026-12-29T23:51:55Z"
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
  creationTimestamp: "2026-12-29T23:51:37Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "866"
  uid: a2408c02-b983-44cb-a978-b2683ccbb16e
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-29T23:52:02Z"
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
  lastTransitionTime: "2026-12-29T23:52:02Z"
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
  creationTimestamp: "2026-12-29T23:51:56Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "759"
  uid: 68e7a01c-6ebc-415d-bccb-a1470cf207e2
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata:
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "541"
  uid: 4a46f8a1-fd3a-4342-8230-77bfb41c08fd
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:44Z"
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "533"
  uid: 82885d73-590d-40b0-a98e-a2339e792455
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:43Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:44Z"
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "1416"
  uid: fe5b4244-55fb-4d49-b64b-8df2eef89f59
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
      uid: 5569ac44-1dac-4cd4-99c6-eb2107c24844
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-29T23:51:48Z"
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
    lastTransitionTime: "2026-12-29T23:51:56Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:56Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: 5569ac44-1dac-4cd4-99c6-eb2107c24844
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "614"
  uid: bb480692-3309-4e75-ba95-c7564f8d2c7b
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
  - lastTransitionTime: "2026-12-29T23:51:44Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:49Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:49Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:49Z"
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
  creationTimestamp: "2026-12-29T23:52:59Z"
  generation: 2
  name: archived-20261229235259-fb2906
  namespace: zaentrum
  resourceVersion: "1408"
  uid: 946609fa-df20-46c7-a501-69f160d63c11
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
  - name: archived-20261229235259-fb2906-20261229235301
    phase: Pending
    startedAt: "2026-12-29T23:53:01Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-29T23:52:57Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1412"
  uid: 0595d381-6aa3-4cfc-b512-66b7aed715c6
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
      uid: e209cb55-ef7d-4045-bc24-e833156e98b6
    ref: Cluster/archived
  backup:
    archive: archived-20261229235259-fb2906
    dueAt: "2026-12-30T03:00:00Z"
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
    lastTransitionTime: "2026-12-29T23:52:57Z"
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
    lastTransitionTime: "2026-12-29T23:52:57Z"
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
    lastTransitionTime: "2026-12-29T23:52:59Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-29T23:52:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:53:01Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:53:01Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:52:59Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2026-12-29T23:53:00Z"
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
    databaseUID: e209cb55-ef7d-4045-bc24-e833156e98b6
    mode: managed
    objectUID: e209cb55-ef7d-4045-bc24-e833156e98b6
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "1413"
  uid: e535205c-da6c-488e-9b5b-e3d71aa770d6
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
      uid: 479ef008-1f2b-4b2d-a253-df85bcf36714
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
    lastTransitionTime: "2026-12-29T23:51:48Z"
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
    lastTransitionTime: "2026-12-29T23:51:56Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:56Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:59Z"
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
    databaseUID: 479ef008-1f2b-4b2d-a253-df85bcf36714
    mode: managed
    objectUID: 479ef008-1f2b-4b2d-a253-df85bcf36714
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "1414"
  uid: 61de3d20-0d11-4e4b-9d0f-f6223ff986dc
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
      uid: edf89684-2c7e-4eac-b79b-fa429fd1c6f1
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
    lastTransitionTime: "2026-12-29T23:51:48Z"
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
    lastTransitionTime: "2026-12-29T23:51:55Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-29T23:51:55Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-29T23:51:43Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-29T23:51:43Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-29T23:51:43Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: edf89684-2c7e-4eac-b79b-fa429fd1c6f1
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
    templates.zaentrum.io/checkpoint: '{"uid":"c1be2ee0-0b9b-4350-892a-c4db1156ee31","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2026-12-29T23:52:17Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1007"
  uid: c1be2ee0-0b9b-4350-892a-c4db1156ee31
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  conditions:
  - lastTransitionTime: "2026-12-29T23:52:17Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"a2c62995-477e-45fe-87b1-4077b0e1b76c","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-29T23:51:50Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "675"
  uid: a2c62995-477e-45fe-87b1-4077b0e1b76c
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
  - lastTransitionTime: "2026-12-29T23:51:53Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"b15e0477-48ed-4d5a-aae6-1d9253904c13","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: f340b6925fdd9c96bcbdcc1ad3cc467c05ec0eac18832531babeeba8df5b4481
  creationTimestamp: "2026-12-29T23:51:53Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: a2c62995-477e-45fe-87b1-4077b0e1b76c
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "695"
  uid: b15e0477-48ed-4d5a-aae6-1d9253904c13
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
  - lastTransitionTime: "2026-12-29T23:51:54Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"2b7159b0-f4c8-4a77-9250-62c1224e02da","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2026-12-29T23:51:57Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "886"
  uid: 2b7159b0-f4c8-4a77-9250-62c1224e02da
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
  - lastTransitionTime: "2026-12-29T23:52:04Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"75e4b25f-2206-4c5a-995b-77c11735740b","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    zaentrum.io/applied: 11989f72d7e4a1efe018cc33d52582c81b44b0ec727c09177790856d6f312b89
  creationTimestamp: "2026-12-29T23:52:04Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 2b7159b0-f4c8-4a77-9250-62c1224e02da
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "896"
  uid: 75e4b25f-2206-4c5a-995b-77c11735740b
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
  - lastTransitionTime: "2026-12-29T23:52:06Z"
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
    templates.zaentrum.io/checkpoint: '{"uid":"30cbfa00-32f6-4a9e-b1fd-7bcb10fd218c"}'
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    zaentrum.io/applied: af0182136ad28286bdcc0e2984fad225107c9b3ad9983d662c5a37025b2b407e
  creationTimestamp: "2026-12-29T23:52:04Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 2b7159b0-f4c8-4a77-9250-62c1224e02da
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "892"
  uid: 30cbfa00-32f6-4a9e-b1fd-7bcb10fd218c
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
  - lastTransitionTime: "2026-12-29T23:52:05Z"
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
  creationTimestamp: "2026-12-29T23:52:17Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1002"
  uid: 15f386fe-76a5-4d97-af7d-7aa1b7a88d74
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
  creationTimestamp: "2026-12-29T23:51:50Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "634"
  uid: 31f29ccb-be9a-426d-a31a-b719a0044d73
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
  creationTimestamp: "2026-12-29T23:51:50Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "669"
  uid: e2c6ce39-2f3d-4626-b99f-cd89b6738fc3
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
  creationTimestamp: "2026-12-29T23:51:57Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "766"
  uid: cf8e8672-dd1d-4bf0-acd3-e93f728b488b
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
  creationTimestamp: "2026-12-29T23:51:57Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "885"
  uid: 823c829c-e8c9-4911-851d-5a6d915a5ad1
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:38615/charts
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
  creationTimestamp: "2026-12-29T23:51:57Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "888"
  uid: ad1b2c70-1773-4180-99e0-bbebc82f9bb2
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:38615/charts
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "502"
  uid: c3b22d8b-3865-49e0-8503-fe24cc7c9f6f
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
  creationTimestamp: "2026-12-29T23:51:43Z"
  generation: 1
  name: acme
  resourceVersion: "503"
  uid: 06fca55e-9fbb-4f1d-9341-1432c9744167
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
  creationTimestamp: "2026-12-29T23:53:04Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1422"
  uid: 219b7ff7-b46c-480a-af22-49d134c50092
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:38615/charts/example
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
        ref: oci://127.0.0.1:38615/charts/example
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
  - createdAt: "2026-12-29T23:52:07Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-29T23:52:09Z"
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
    zaentrum.io/request: tx4Xpvjibqozs7r8lK19B66JF35mC172K24q3qQ9BRw.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-f3ec0ed7b1e8eb2b9b6ed473145bfd41-8443a2d0790b84c3-01
  creationTimestamp: "2026-12-29T23:52:06Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "993"
  uid: aee612f6-db38-44fb-8de4-543055b80bed
spec:
  chart:
    ref: oci://127.0.0.1:38615/charts/example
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
  - lastTransitionTime: "2026-12-29T23:52:10Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-29T23:52:15Z"
    message: 2 of 2 components are ready
    observedGeneration: 2
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      ref: oci://127.0.0.1:38615/charts/example
      version: 1.2.0
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-29T23:52:12Z"
    ready: true
    renderVersion: 2
    revision: 1
    sources:
    - digest: 3739ded2de029564
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-29T23:52:15Z"
    name: example-migrate
    run: 5f8cb418fc17a25f68cd4d70e4483198
    startTime: "2026-12-29T23:52:12Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:38615/charts/example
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
        ref: oci://127.0.0.1:38615/charts/example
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
    ref: oci://127.0.0.1:38615/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-29T23:52:07Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-29T23:52:09Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"7f79a341-47dd-4b7a-a89e-0b1929001120","current":10,"generation":8,"revision":3,"deadline":"2026-12-29T23:57:54Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2026-12-29T23:52:43Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-3e437699040772421800c237c0914d64-e7425205baeb7b2a-01
  creationTimestamp: "2026-12-29T23:52:27Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1350"
  uid: 7f79a341-47dd-4b7a-a89e-0b1929001120
spec:
  chart:
    ref: oci://127.0.0.1:38615/charts/notes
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
  - lastTransitionTime: "2026-12-29T23:52:27Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-29T23:52:55Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38615/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2026-12-29T23:52:54Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38615/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2026-12-29T23:52:46Z"
    renderVersion: 2
    revision: 4
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38615/charts/notes
      version: 1.1.0
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2026-12-29T23:52:37Z"
    ready: true
    renderVersion: 2
    revision: 3
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:38615/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2026-12-29T23:52:32Z"
    ready: true
    renderVersion: 2
    revision: 2
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:38615/charts/notes
      version: 1.0.0
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2026-12-29T23:52:28Z"
    ready: true
    renderVersion: 2
    revision: 1
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-9bf677b267281e61-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:38615/charts/notes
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
        ref: oci://127.0.0.1:38615/charts/notes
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
    ref: oci://127.0.0.1:38615/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-29T23:51:25Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "380"
  uid: 5d451e7b-ea8e-4693-aad3-1996670442ba
spec:
  hostname: 127.0.0.1:39585
  identity:
    issuer: http://127.0.0.1:40777
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: e08b145512515dcece0be2c0b4903db460e4f0852526ac1611dd3d975c7b7a03
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 0595d381-6aa3-4cfc-b512-66b7aed715c6
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:52:59Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1394"
  uid: e209cb55-ef7d-4045-bc24-e833156e98b6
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
      barmanObjectName: archived-20261229235259-fb2906
      serverName: archived-20261229235259-fb2906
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
    zaentrum.io/applied: caa43381c12bc95c2c1fefbee63becc61adb5d50597e26c5d1da1522177bfb50
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: e535205c-da6c-488e-9b5b-e3d71aa770d6
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:56Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "760"
  uid: 479ef008-1f2b-4b2d-a253-df85bcf36714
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
    zaentrum.io/applied: bdb8d15067a687b477979ac5be5667ba570ec3b99e0a5e64b5dd1e6677cd2f3a
  creationTimestamp: "2026-12-29T23:51:54Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: b15e0477-48ed-4d5a-aae6-1d9253904c13
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "692"
  uid: 9f0c214e-e76b-4ef9-9f91-164e4f62403e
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
    zaentrum.io/owner-uid: 0595d381-6aa3-4cfc-b512-66b7aed715c6
    zaentrum.io/provenance: owned
    zaentrum.io/revision: RCRJVATL2GM3EXNV4TYR4OJYTK
  creationTimestamp: "2026-12-29T23:53:00Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1400"
  uid: 1e243e3e-efef-48b8-bb69-90d8d921ac8c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 61de3d20-0d11-4e4b-9d0f-f6223ff986dc
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 4ZI24YAF65NE6KFZUC7C7ERPED
  creationTimestamp: "2026-12-29T23:51:56Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "740"
  uid: 05abe032-3021-4025-9478-a43daeb4e0e6
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 61de3d20-0d11-4e4b-9d0f-f6223ff986dc
    zaentrum.io/provenance: owned
    zaentrum.io/revision: KTQDHIWNVKY2KVKNVKW6EEMU4C
  creationTimestamp: "2026-12-29T23:51:55Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "737"
  uid: d65bef0d-0581-403a-8437-825bd7b01266
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: bb480692-3309-4e75-ba95-c7564f8d2c7b
    zaentrum.io/provenance: owned
    zaentrum.io/revision: TDNIU4MA3FRIPVT3W25XFOSULW
  creationTimestamp: "2026-12-29T23:51:44Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "542"
  uid: 2bd72728-b439-41b7-adbd-96602e2e7e6a
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: bb480692-3309-4e75-ba95-c7564f8d2c7b
    zaentrum.io/provenance: owned
    zaentrum.io/revision: EB622OKHLTXEFHXEUMXNU6JRL7
  creationTimestamp: "2026-12-29T23:51:48Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "596"
  uid: e470d233-ab81-4d1a-8e91-42df3dfd3deb
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: e535205c-da6c-488e-9b5b-e3d71aa770d6
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 6VF76ZST75UFOFRBKOGVHUYUDN
  creationTimestamp: "2026-12-29T23:51:57Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "761"
  uid: cd1712cb-95a9-4a31-9877-d511570df252
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:58Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "778"
  uid: 659391a1-34b1-4ed5-b57e-336248ddb74e
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzMzT2pPQkwrVnlqZHE1MnhjWndFcnZiQk1ER1c0emhqR0lQaGZMVWxoQXdhaEdDUmNJeFQvdCt2aEJOUHNqTjdWZnZETHlEUi9YVi9YN2ZWZWdFY0ZRU1lZRWQ1MGk4SVpWUVFWT01NOUFEbHV4S1lMMkJIYXlGL1RVakZ5cFlrd0FUNlFML3BEL1crYm56VlIrWjRhRjZQcjI3dURFTTNicTZOQ1BRQVEzL1NJU0dNeU02MFd3aGMwMHJTa2dNVFFDNGtZa3pEWlZFcEk5QURRaUxaQ0dDQ1M0aFREK0FNMVZLbFd4Q0pFaVNSZW44bDk1SFhudFRpakQyNEdsNE5mb2pvU2NTVFB1WGFycXkxZDY3LzF1cUdDNDJYTXFNOEJUMkFLdXBmc1BhNnlvS1ZPQWNtYnhqckFVbUtpaUZKQkREL2Mwbmxzdm5wdWF4elZxTGtxa1VGVTBsME9RTXlFaExhZDcvQjZiSU1OM01XMlJZbG5qVkF6anBOZEtORittRWZCcXNVajl3c0xsWVNCZVBqRTdXeW1GcFY1QndZbkNWN1hFZ1I2OU1jT25PR0hOWkV0cFhCNlpKaEhsV2h2aGJRR1dkeDRPZlFtUjZod3hvNGM4dklzOW9vbUFyb2RIRUhDenI1YmRGTzVHNHplRGpuNURaaE1HVHdjMm5BbWN0d01jNHd6OU1GbTdQWThUT3NyNXV2eFZSRzNxVEVzM2tWYzdlQU5tUzRIVERjd3AvWk5Tczl5ekJmdmE3ejlNRlo3bVB1Wm9vVHRNZWZrVE50RTN2ODFNVzF4MTRVSEZpNFdiSkZydkpmVjNBMk5Hd3VieGZlSkkvUG1BYTB4MEVZSEliUjVyR0p1Qy9pTTljdlNlRzN1R0I1NUZsMzBIRlpWRXlIOFd5VnpydnY2M1N4R1JwMk1YMUdmc1F3WDFheGZuMERaK0hCTG1RVkY2dWJkL285eElFL0NBTTNTNXo3RzV0TzBpNzIxeklsSTNIQlU3cmhrY1hDWS9rQWJldlk1VDV5OS9oYm1SSjkrb3p0Y1owRWM2VWpTeHovdUNqWWZxR3o1bHpYSlh1aTFpMXBKODI2OEVVVVRJK1I5NnJEYkdqc1ZtVUtaOVllYy9mNGxKWXB0Q2Zwd3JPZTQ5Rjg4T2JuRjFPUkJQNXh3WmVETUJqblhuRGRZTWRvRTl0Uy9uTGhEUjdDalZYNVNoZWQ3ZU52WlJwdXJHZmNHdnJqcXFwUk1NNy9IeGJTdTc0eWRxdEtSaHMzaTV6cElQemFjZTM2NU5YM3RTNmQzUkU3L3JjdTM5bWNZZWRRaGZyMCtHT015N2ZQOGNodkV2dGp2UjQ3TElXaDZtNk4wTVl0MzljODJWaDV1SEhaZXVTMjZobU44cTRXcWdiSmJKNGxqcy9KYTYwU3gzakF1dEZBKy9yTjVwYTBnelFLeG5uWFczU1NZbDNwdnh6RUk5alZHdHFXRERmdU4zUi95TUxDRi9qNFQ5WFRaZkhHRWlybnQ1cit2cy9VSG5UKzRiajJKUDNlcCtjWW9XNDBpVE90WXRVYjcvYWhQWkZ3SnQvcWUweWNhUlBad3lxbXp5a0tobG1rcjIrZ1BXK2pJS253eUcySk42NmZabzhOQ3U3MjJKa09zYjYrZVd5dkQ0LzIzTERUWDM0QnAvLzJ3QjZ4UnAyUkwrcGM1d25rNmpXblBEa2Z4WkxzR3VZUkNYcWdLdFVKZjNzN0dKeE9QU0J3UmdyMGR0anVLRk1nYXFHR1FjbDNORlZBcUpHWmVwSURGWkx5OUJFSlNlb0gwbm9FMTBUK1pQTDFPNWRURHhDK3AzWEpDOEs3dWZKNER4ZncxL3VsRDB4UTFXWFM0RzVlbkhwZzF6Q21qdmVuUGFscm12ekJPSzNVcUJDU2NFeTZoRGlLbVJwNXNtNUlEd2g2Vkg1RGh5ckVxa3dtbkpjU3FSQ2ROa2RFdUt5YjRvcVdueEt5UXcyVGFnTHFyOVlld1UxTlpXdVhYSkpEbDY4Z1dNM01MM1dwdEZFN3NxMVVETGZoa2hiazh4a0ZkRnIrNkk0WUs1Ky8xSFJQR1VuSnZjQ0lvZk9BM0NFbVNPZFU3K21aek1mS0ZJalRIUkZLM0g2L3YrWC8wcnl5cVRFeDMwL1RUMzh3Q2JmOCsxZzF0ZjF3eTFVdm1KcDNqcmJsYi9QZDNISk5VN0tiMnUvVjNuSlJFZHdaQ01JSWxtVnRhaStvcXE3eUppWTFKNUlJSlNSVmR3dU9mNEp3VXI2S2xlaFFOSzNmclV4TmNkenl2MHNMVlpYNDlJN2I5emIvcy94cVVqR0trVEMxNFFlNjU2d0xKSEcyUURGaDRxOEk4TWJsRGUxOVp1ckgvakt5cGwwWXFCOHV1VVNVazFwY3RwVGtMMmY2NHZWQzF0Tm9nVkppYWx0UWs1UUtXYmRYK1YwWHJrS05JT2JvYWpqWWd0T1d2Ny9sRFh2ZDNVdFVTUFhxNVk4RVR2OExBQUQvL3c4TXRZYjhDZ0FB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:46Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798588306"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "556"
  uid: cacb8900-6dd4-4eab-b545-59fdd4a40c76
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUNYZmF5Slk0L2xVMFRONlpwSi90c0lSMDhQLzBtUU9LRWNLWXhCQnJhekxUMml6SmFBdVNBSkhPLzdQL1RtMVNsU1F3N3U0M1BUTm5YanBCVXRXdFczZS90MjU5YjRWNllMZXVXd2ZkdnRRM1RtUmFyWXVXRno1R3JldnZyVWR2azZUL2JkbXhIK1cyMWJwdWRkdmQ5NWVkN21WMzhLWGJ1KzUzcnQ5OXVPcDBmdjY1M2V1OTYyaXRpNWF2di9BRHkvYnRGTDRLLzVHWUd5OU92U2hzWGJmRU1FbDEzK2ZNS0lqQlM2MkxWcExxYVphMHJsdkZGQmV0TUVwdDhOTXFuRWRjRW1VYjArWTJkaHdsWGhwdGNzNUxPTjMzbzUxdGNVYk9XZmFqbnZucEZiZTBVeTdlUkUrMm1WNmhqeGJnbXdzdTJuQUlEMWNIM1E3VFRSWmNlZEZiOU1vbEhKZUxRazduVWp2VXcvUnFGWDZKT05PMXpUV1h1allaTXJsZWhSeDMwRzB1dFlQWTExT2JRNkJ6Slo2NXk1QWpVNnpDMW8rTGx1bnFteFRnUGJCVDNkSlRIZndkNzAreE4xdDdreUQ4dEsrNlYrMGExajZGTmpmY09CSEhmK1NHY2Z3WkFjVEY5Z2FEZk1INVh1Q2x0c1dsRVlRWi9md2ZDUWVtU21MZHRKUFdSVXVQUGFtWWF0c0Y4UG1SdVc1ZGg1bnZYN1RJdXBMVzlhOEZrTVdQYitlZnZ0d3NyOUo5Q3VDREsyblp2U1FWK1VWYmsvdXVFUzRPNHNkb0lBcCtwbmIzSFUxNGNNUmduR3Zkd1pQRzk4dDN2R0VtVG5hT0ZrNjN4a044TUxydm5FZWxmUXZIRXZ4QUZLUzl5UGRsVmQ1M05PVXVNN3R6Vnd1MHJTRXNZaU13TTBNZXJMWGwwUHZTN1krTW9MKzFoSEZibHdlWjZJMEdqL2Z4ZzVHUG5zeEFjaTNod1ZHWEl6enZmV2ptbzUwWkRMNXA4cno5eVlrY1VVZzdhaUE5V2NMT1VlVitadlFXOEJ1N2x6aWFjdU5NSnd2ZkNNYVpOUUV3RERwbU1QZEZmcHFwY3NjM2V5Tlg3VW9IMFJ0OUVDY0wzd3o2cmhtdUhUSG91NFlzSFV4aC9LUXRSZWQyTXNwMXVkK21jVFFMcDM0NW5waUozakRTQkQ5bjNnbkdPMTNTZkRPY3gwYjNYWHk3SEEwZWw2TlA5dytkc1RoSmY2YnhVOEx1YncxL2xHdXlGdHM4ZUg4QTRQY01RVnAvVmhhNUpUOWdIRXVaeGtOYy9Xem5iVWVYVmNjSUJtMEc1NVBwVmdlNDRmc0hveWZsYWxkYWFzcG9hK2J3dTA5R1BzSy9QemhtSU8yTTNqeTJoRUZ1TDBleG1ZOWNROWh2cmE2MEZvVnBYeFFXdmhhTU84YmtQaFBIYzkvaXkzMlloZk90cFV5Zk5HbnFtOExnTU9OSFc5TWIvV3pudzB3S3hva2xTd0FYR1lCUFZSYXgwZTNmbTRFVTZJb0RhR1pMOERoVDBQZWlNTWhFNGNheEJBbmdwVDF6MEJvMXViOFdKNTBCN3krMm9qQ1BOSG0rRVNlTFNGdVdzSmlINkZia1IrOVYrUUY4bjVyQ0h0S0RDWEE3a1E0WTcwdE4zdnVxTXZkbmE3RFhEd0FPWnlhL2czUXo4NmUrSVVpdTJYM0l2Z1RqVkZQbU8xV2UrM0J1NTVkZldqOHVHaGpydjEzYmorMU5jcFhHZm9XM0lPNzhETkM3cWt4RG96dGZ6NEw1MWdnWHVkSGRKNW95L1ZUUzQ0TUg1a0Z3YUs0eGtYd3o3ejhaM1g3YkRBYUpJVWo1aktIUDBRZHFiMDdDRG5tQzRKRGdWSkFDWGU0RG5uRE53TnFxM2Z2TTdQbVptb3NsUDArbXJoRll2aWpzWTdOMzc0aEJ4N2VFOFZwVkZ1NHMwR0lqR0NlNkV2dG1lT2VKL1BSZ0N0TFRETWdGUVRySWVXek5ncmhualJkYnZTdGxKajB1UDRSMHF3S1llTmMzbDhNMXRlYURMZmVmWmtGbkMyVlFPRytiZ2Y5azhXSXM4bTVtOU82ZFc4RjF6WHlZaWZ4OVNXZmh2RzhFZDVrdVc1blJtL3FMd1BjTllYRzRYYTZaZVVWK0ZLaXluNGk4dXpNRFA3TUVGY3dCdjBXeWFYU3dKdE5ZN2QwRDN0aGJzcDlyeXAwelZlNGNYWDduSUJ6MVk2M2IzNXFCSk9peWxHZ1RzUDUzTWNSdm1QNDhXdzZkS3A5Qy9QTWQ4Rys0dms5VlBtRmhBTzlWNTNnUGFYaXkyQzdEK2Rid2hzK3V2WVJuNUJ2QlBjUURobTk3NjQwZU5IbWNhOEtnWjNnalNHZTYzQWZ5dzFGbHJhMHBvcVBLN3h4TDdzZEdPRytyOGo0UmhVRXVDdU5NdkFGNjRZTnozNzUzek1tMFl3UVBpVGlaYnpGUEx1L1g0NCtpTVBDZ0RKcmNPWVlpSFN4K2RMQ1VhVmRYTkY4VXBsdExjREtSajdhbDdtamdsWERxcWZKOHJpa0xWeFBHYlhVcE9qT2xNK0FwT2tTNkFQTHllOHpqdWRFZHRHdjhBR1Z3QitMY0lQKytqeHp3eld3NTZ1bktJaEw1UHFVZm9Hd0FNb1grRGUvQnVHUDBGcjdJdnlQdnNITEtHenFNWEEvdjNvUGZSSDRVYWZJK25ZWHphTllyOWNoTUdXME53WCt5djBTTzNwVjhjeGc1Z0ZaTG1RSDFNSlIxczhEZnpucHd2MU9qTjRLNjB6eEV6Z1BhaDRFV2pCT3orNUFzQkNuUmxJWC9XUVo4TmZkUDBNRklGS2F4RVVEOTdHakJJTWY3eU1vZWZ1U0NiM1VGMEJYZzhRZkhVb2FPSlh4d0xNSDFSVEMvSUIxbTNvZzNlb3RJRk1ZNUhHTWlIU3p3dldMRmdKOHR1WjlveXZ4UXhiV3UzRGxtVjJyUHZPRzNXYStnMnpYUWgwYkEyQ0toQ2ZRNlQ4dVR4VVlIdUlmMmk1U2FrMFcvdHBmOHFLMHAwMHhWcG4yUm4zNGtjRDBFZ3dUb2V0R0hhL0l3ajdxbTRNdWFNajBBL0g3eVJya2FqSjltd2JoakNlN1dEUHozU0orOXkvU0RlMEI3b3U3NUlJMk40QjdUSVlacDBobmNBN29XL0V6YkFWa3dpbzFnbmxqeWdwVzl3ZFJWMnlWZEl6c0w0QUhLMDZVbXE1Q0dWR1VVTDNyVHJhVU0zNHNUd0I5M21hcEliVjBZNUxvU0kzcnorcHRQRXlBUFBnRGFoSEJnZWJQV3V6NldTMytHYitLREpVOHB2VHRNUlFHdmZUejN6VkNMMWE0MFVydnpyU1gzMjVqMjRYNGdPRVo3U3g2MHRlVXdNNFBCMXFMdG9lNGdzeUI5N1gzVDZ4ODBJRFBrdVg4dno1K01ucFJaQkhaKzZCaVVuc1BqTnVLV0dYUE4ybmhRWC9YdUFYMWdtT0Q0Nld6WnZnVzRsZ0lwTjd2KzFuaUtITGhIZWQrMWxFVms5S2F4SFNEYmRSWWs3OHk4SHh2NW9IdDNIeC9COXgvWit3YWV6U05IZ3Z4RzlPV29Zd1FMMy9SR3BmM0pZM2syQVhBQ0cyQVJxY285NWxOc3N5MUhzYUdNRWgzb0QzN2ttdm5vOXFFOStIUUcvMUcrUUtuZktIdmIrZlRVZGd4WnlyWHVnM01MNUxveSttajBSbjNhUmlVMm5wbXZ3VHRRMzRyRW5nVDhHTXc3Wm0reE5lRGZPNzRoVDVHZGdkNmxkTzBvMXJ3UnRDSEtNZnVGZlNzR2M5ZWN6RHVRdDJuOXpQZzlETHdJRnRhR0IvYk5rNnFNRHBhODkyZkJQRkdWZVZ0WEhNQmpXK3RwN0FFZGRlY0JXQ0VmZ1BjZnNPOEMvcDVyQ3JXMnNNQ1ZWL0ZKN2xSNTZodThTTU1OL0RIWDdDMWltNGMwUm53aTc1WlpjOFhXWVBFRFpUZnRFeG15bEtxQXR2TmhCUGIzUEg4SjJGSkFGaEFiYWtyNVBNVWVNWFpUdzU0TWFMNUZkaUVjczZCelpIc1dkczdwTlVKNzlzTTNjWXo4QVZXWkF2Nkc5b3ZSVlIwdDhCTk51ZHRTY0lSR2I1R2F3ZzdiTThBSGRhSHVBellwNUpGeFNjdEdJUGthUDhxQVgycDArMTJpRTg3Z0U3SmVtdTZvdFF6ZmYxNDJ5NFB5SGRHWkFSOVYwSEtqMjdrMXU0T3NhVjl2b2M5Tis2aUUxb2FlMmdONmJwQ0N2WU4yYzRmNG1FTlA3WTUzWms5S3RHWC95UkRHQjB2dzMwRmRsb3NNUFRCeXNLQ0I0VnBCYXpob0NrTmJWVDVtK0kveFJjcDFBTHZ2R1A4V2NnRFR5VTRIL2gvTnYveTB4UFZSZnFKa3lHVG5XTUtnd0djRFRBVXROdnQ4WHBpa2VtamFWN2tlK1AvQ2dBcS9LQnhjTkZhek1DMGQvcEpCZ0tLNHB4eGtvZ1NNbnRRMkJMK3J5Y1NZd3h2SGozb0dJQVordE5Ga2FZZU5RQ2pva0tGUU9KNUFXYmdBRmlDVURLSUVXWVo0UmloVDR5bDNCV0ZNeHgrZzhnQ0dJTE4yZnJvMTFndGdtTFExYWRReGdWUHFqZHBtS1BuTkc0Z01XN1U3OTgzZUhUUlNWYm5mRjRWQkFOZWx6SDFtVFVCUWRRY2RRN2gzd0J4MEVFS2NUSDJyTjQwdDRRSGhDemxNWlJDRVdmZHdiUVlTTkZvQWZxRWlGUHlEeFEremgwQktOSGw4MEpaOTJ1bDNicHZwZ3pHK0dZZmVHMmEzU3pyQUFweFlDUmpGY0IvdXU0Tk1DL3l3RWl3NEdUQ2lISTNFRUFhOWUySXdqVWVKS3ZmOVdqQ2tWS0pBc1FHRHo5ZjQ0VUFVeGpzVE9yNHNIaWpudmhCeVJ1T1lpUEdRazhjbzRQZVFUaFZBandzd3pudFZsZ0NNSFdPSkRTOTVuSmlDNjFJRzJJTW1kM2FHTUc1ckQzNW05aGF1RWN6OWs4NWo0ZGcxQm9xZWNRYXIzekM0aDhFUk9CKzFqb2RBQ3VCdnhKajlFc0ZBbEtsSVcwQnZqY1k0ZEZwSHJnbnh0d0FDRFR1WHdBakhheEhtV3lQUVltMkh4aGI1VVJmdTlSZG9ySlBmVXFPNzhCc0NFVStxckFWR2Q3L1c1WDVJQWpGby9jVzNMaDI4ZlpoTWdmUCtybXJjbnhFRXBNZXNDKzZQTEQ0WUE0YWlueS9DMk5Qa1hYVzhralp2R0Y3SCt5WmxPZ3dVQTBkY3lxMUFXbGNWQThZci9KOG1TSUdxU0lrMUtmQk41b0Y4Qlp4U1lFQk9oZFMzbHp0bmlnMTBLTGRwV1ZZWkYzMFBaTzdVVllHeUxNWVlEUjR4UFJRdzhRdTBqOHZSaDRMdUdzZGpneEVNYlpRNExIREZCdStiRFltNjBWYmkyb0w3L1BCZUhLZFdBY3NFOC9Oa3pzS0k4YklBK282bHg2MGF4TDdhVzZDQTEzanFhMC8wODJMTUpnT0FjZGhGYitnaHgwdUVqci9SOFYwRDBBYy95b0JzMElCYy8zaXphOERkTjREbkIwRFhIeU5uRnZodFRlNGNhbXZDeGdINnBsM3dMb09qS3U4OUFDT3V6ZENPMFVWT05BN1lRU2RmbktUVjRFUDNicmx6NEhvK1JnNHRpMmRINENVT3NwaVBQbW1LQnB4RFZ4UHVIUlVacXE0bDc5c1MyVE5obkJWQms4a28xeFV0TmdRcEJISWI2YTdDTHRnQzJWNTdoNkdMVWR2SUtVY1V5N2Jac25EK1l5TmMrRnB2aWdJVjY1cWNvblRVVWFma3lWTG1iYVBiOXByb0NzZ2dWWjQvYWNyOFVPZ3hLRWNZdUxFTW1QcW1Jc1VtNEgxK3VqTUR2NnZMZTErRHlRLy93RHhuQXE0c0RpQ050WW50MWlrQ0ZDVXY3ZytGN1A0RE5OSEUzMGEzRXdPNzRqazdvT3A4L2lsK0NPYzdUYTdLRFJMb2pvNGtTRGFHYnY2TERHVm9LSVRwejBlK0xTS0ZaWVFCUm5zOGtYK0hqZEFINUozTDR6WHlidHUzWmlnQmp4RWl2UlNNZmYrRmdqRUZ4cEQrWU9WR1Q5cVpoOGlSZXdET1JXd3lIbTJmRlZ5VFhhSHNIcFVPRnFhamNnT0I4aHFudEpLbHg2STJlalI0bExDQW1taStHVXdQbjd5UmdSaDY1MWpkY1Z2dHVsYTVScW1NQ3ZKdEtzbzRndCtKM3ZRWUxFeUVRTUVFYmdWU3JvYndlYUlyOC9hTUgvVlVaZkdrajQvZ3BzdEd1TWs0d0lqRUdVd0loNnFNZG9Xek01a1RtSUJYN3FGeFlLWXFFU2VXYXduelNLR00zaE5aNFlwQWFhZXpFOUU2SUx4UVZNZGQ2OGc1Z1pGVFNKL1krd1FLU0NVTTZMRTB3Z2lTczR6M09sM09nQk1tK0JNekdIVE1TVUVUYTEwUmFXTzdXZGorZVpwN0huNDZTejdwRE02aGl3b2R3Z2dzTUg1MHVmOWtUS1ExbTBXMWN1aWNvZXo3azhVUFBSUkpGcDBad1RlTXRGbTVyaXo4MDN0UXlBdmF1TWNSUnBUVlFFYjZuWFBmM2Z1cTNPK1kvQ2pUWkdrTkZKNHVTRUM0SXhvRU5PT05mTEJPZXprNnFOMXhvQVdEQkViL2MyUndJNlZZNXpHNHR0NG9ON3BScHN1RFkvdmdtaE1xNjkycDg3aldsUUJlTzZZQUt5SVM0Q3dBWHBqeFFQbnZmVXVRckxwc082TmlJNUM2bWlJV1NyZUJCaUdQUVA3MCtyRlJ3RmJTQXViMW5Ua0I2NFRHWHBQTXdCVWdVcE44T3FKa2lyOVZORTAxaGwvV0JnQTFIcnRBOVptaGxKSWNqaXJ2ZDdwd1UrWnl4cVc3OXZlN2ppaTAwcGhEd0xsN0ZDL3N4MGF3OEkzdzNybnpubkVaSnlreHplajhRYTRwNDQ2dVRIMWdjZ0kzVzZQTVhidEwzRXpHclVwb2Mra1REczhRazJlMkhQMU16R1JkQmxyZHlyRTcrTkhvOWdOZE5zLytua2pXazNEU2VkMW02NENLR2I1anpQbGlmVVd1WkZlNk9EQlhoc3c4ektFMWQ4dm9TVzF6SXBIY1dHVk15elVEc0Q5bUFyWGdId2x4VU82QVZOTHpGT1hwK3hCZVBaeHZEUjl3dnZOZTVBRVhTMjFWQmhMaEpxdmtwa204K2NtV2Rwa2RqSDBqWE9TVzNERVJUeFR3aGlobmFHMnArcHIzNG1SSDR6dld2Q1AwU2JRQnptM0JPcGMxTktFUHM3WGxBd2wrSWxZUFk3WUd6S05LbWNVUDI3V3dIN1VYeDhZMWhYRU8rSDBXZ0RWMGRnWnlEeWtUR0xsMXMyVTcvVXZEVC9keFd0UXdRSmVYem9YV1E0TmdQVE9GU01qNy8wT3k0LzVzSG1hdDVsMlpNNEt1R2FBL2FkQXdqNHRDdXZPUEpEeDZ0cXhpM05ZRjBWcG53MnQycGJZRnRIanYyVzhLV0RGKzYyRVN1SCtqV08wbVRhSFJXaDJpR0tJd2x1bUpGVmV6SG9JQU9OR1V1OXFjdEZ0SHdiaTF1bjNmZENLSERyTVV1Y0ZENUJnOUt3T1dZc1V0UkRXQ2gwcDRoc2RXd1dTVTZQS2N5SmRFNUJ2ZnkyRk5ZdGR2RzcxcGpQUUg5T1NDVTZIcEIyTDlqMUhOb0s0c3RtYmcrekEzdUl4UkhoR0huSUFsVkpjUjlQL2FqaUVNUWtCLzROMm01NXJpK21xK2M5VGUxSWMyUURNZWZVM3dLOStQVWszdWVBQjM1TG5SKzVONEZDemZHa1lWR0pFM1pRcjdXTzBpSzl3OEFpOVpFL0NpRE1GL3d2cjNRRm1MNThFeGdmVkhaOEk4ZmtJMUtSKytOY0ZDMTUvaVdvUlFVKzZieGs2TXJ0WDBuQXB0YXJHbW1PeTNRcEgzdzg4dDhQZktPNGkyb0tjYjFIRUphRVAwZG80WVZtbU9laGJzdDFBMmdEM2lrYmVzZFFmdFFnZDhpWnhIdkhjbyt0RVhkSGtQK0g2aUtZRG5zYzdxelgxckFpeHY2L0NjbmlyMTdqQmJJQjJYTFdEcWJCcWdzUWRsbXVxWnNWby92bDYwdHJxZjJVbnIrbnRMRDhNbzFWTXZDajl2N0Vkdlg5Uzcwelg0clF0U0JBKys4UDFveDBkaHVvbjh6NzRlMm5OU3U5NjZmdFQ5eEw1QXIrRHk5d1U1RCtDQkNmRUxZZmxKV1Y2ZjJKdXR2V2xkdDl3MGpaUHJ0Mi9YbVdGdlFodlkrdVR3UUxJMVliayttdDRIcjM5blJzUGplS1k5Tk0wb0MxTjh3S0lzbXY5eDBmTEMxSFkyY05WOEZENTZEbHdYWFhXUEN2T2oyTjdvYWJTNVNsSjlyYWYyNXNxTWdyZmJqbUduZXFkMTBWcDdvUVZQUzFTSHV5ajlGakRPSlJubzBxU2ZFNWlEekUrOXk4cXJyWXZXeGtabkgxclhOTVJvQ0xpT2VPTnRQZDkyYkxneHppYks0cVIxL2V0WGFuanc3OVovQVV4ZXRpNWEveFhGZHBpNDNtTUsvb0dSK2dyODNkVGpKUFB0eXlSUFVqdDQxZm9LaDRjN0NNWTIvU3hKN2MwQ1F6VHlkWFB0ZTBtS1pxczhsVjB2dGN1bkJTeEh2cTQ5cDcvSHkycGR0MzRxRWY0VEpPSW8vQWhQc0h6T05rNUplOVNKRWpSOGtvZW03SVZXdElNLy9MaG9KYWIrK0JqNWxoZkNqUThpeTRhbk40WUZMd0RrZ3UvQVk4OEpvNDA5OW16ZmdzZ2tKMFN1SHIxUTk3MkR2VWtBMGNXMmViV0pmRHY1OWFldlYwKzc5RXUwdHNPazlmV0NqSitrRzg5TXdjaG9wNU0vUUhTOUVnZGY0TXV0aTFaZ0J3YUE0ZnI3RHdxWE05MndmVGdyTlVoS3ZxRW9pd0JETU5lNmJwbFpra1pCNndkRWxXc0hNSkFMSS9maTJ1ek9JMDN1dU9KVDVJaUIyN1ltdy9lemZBQ2p4ek5sL3FRTFVxb3UrMXN6TUxmYVpPcHE0WDE2OTlIY0Z0L2xZZ0xWUTdqb204S0Q5OGtiZWlRU0xuclF4ZkJVZWJIV2tjcHlqZkVvTjNvajN3d1h3SFR3UG5talFJVlJkdlF1WlU1NlNLelRaZmVpTitPSEhsVm1rNGo4OUVpd0RENXJ6SFlpc1UvY1NmaGVKZUFEZnlzemYxQ0ZRTlhwS1FUT3lYUnJDbEp1Q1VDZGlPL0ZTWUpWMDVTcEFBQjR0WXNzeWRDekp2NU9XNHJ2Ulg2S3MyYjMzcXcwRFY2Q0svUk5TR1U2bmlKSHpxY05wWmR3UGJRclF0YUJ4NmpOOHpPajhzTjZhU2hjVnk2dXpVQUtJTzE0ZDF0OE5DSEdKc1FXQmZPbWd4bGorckJ3Z0xsbzJqRjdpMXlYK3lIQytjaTE0REdmZC9DWjRpZXB1dXk4ditQYmZVVkpkck9QNnVGeGVlOVIyUm5pVHBaelVpVjc3THFtYlZzWitZanVjY2s3ajJrWlBYYzFZWUhXRW95VGgrcCtDNmc4bTk2N091MnlwWWlBZG5GMk02bGtkNUxtOHFlcHhZeC9sT2J3YytLcXc3Mmgxb2VPWWhDNjlvMVFTakd0RkFIMEdWTldWb1BuSVBxZDZqNFdabktGeGduZWo4a0Rlb3pUT0diWDk0SnhHWnJ1bzh3cjJuOHhrREpMYnVQOUdmUU1XRXFKOEVKTWZVUjdoY25wS1VvN3FadkFmd0QyNS9tZkhoL0luNTJtVE52MkEzSXI4YjdTKzljeHV3WDhJWGFOajhBN0JESnZEZFlJWktFcTcrL0orSG81TnNVVDQ5d014bjBrSzFGMitobTZTblc1ZjZmSi9kQVNITEEvZTdhcUEvMnY1TldHZjA4cWNGZjQ1NC9LaXBuZjNzdzZxVHRUb3Qzc2kyL2Q1dmZlNDVLaEdjS1hZTi9vUFlKSGlvekFoUHhoQ3VPMkpVaTU0Y0ZudHR5K1NXVy9ZOXd2TzNvaGw1YlJXZ3dyNjZDVEt1ZklUVlFWVTRPeG9YTG1aVGp4WEdNbTM2VDIwekQ5dE94YnQvbUgrSE1uU1pYeHZnZHdOT1duVkZhZXVDbkZXb0Q4aVMzZ3JzaVdqM0YxZXpaZlBrTjc1UGdMSlgvTDhCQ1lhNXhVRXJZdms0MlZaQy9jNXltd0IrQmVpayt6TGpyR3BCUFh1a2R3MXovVTlqUEFDZEM4UmkrdUdVNWRHOG5QR0laYjg5TTBaY2grOWtXUU1xMjNpQUFlN3BUT3lUMDRFb0wvUDZIYmtDeWhRMlF2MjBPMm5QbUZ2SnAzTVArdk0yV1piT1V1NWdNSjBYMUZ0NkVqUUtmbDNVNVZGdkJvRW56bTk2RWNVS1IwTkpQaVV0WjRkVmxUSnNleC9lTXRjazFXSWUrSStRQ1hwUHM0akRGSXNDM1FhRWY5cFhiWW1YQ2Nvcy9tWTlGbjhCc0s5MUs0S3NMY2Z3TnRNMkZjNkIvQWlsanNmNmp5UGpGNlZoSEtmaEQycmhGSW4vNndmYzNPZHdhdTlxNGFTRWxkenhUaDVoZnhoajVadE0zSkhmRDdETVhmbTJZZU4rckljOVpkMVVkcU1OZ2FndVFhWG8zK1VBaTFVeVNVbDVXdzhzbXhUdW9wTmhIK045QVByTHg5bGdiSWV5ZDFPRzJ2cnNlSjFSMzNzYjMzMlZqVDFibElCcE5rdjFLbU9TbGZxRWhOL2MvanBOSnlBSzF0bmdEL1ExT215MEpmU0Zha0t3c2ZGVHpCZFQ2VlJ6NkxvaUxlRU1aUE9pb2FRbnFVMHUvVWU0b3VBTnYxMmZkcTQ4SFVXc2VLaldDeHRYcDM2TnR1L3dZWFl0eGJ5alI4cWY0aU51QURESjNmblNOekN4MWo1algrYWNJTHM5NHp4cWVMVk9yODN0MTN6TjdDTi8zU2ZyMFA5cTdhUlVWQTUrZ2V1aENzYmtkUmNrOHE1NUM2THJDZC9xVnovS1hyZ0xHaHVRSnNCcU5udmNDWE9qMm5CZXdwWWRBVHc1cnZYVDlWVTV0enVqVmcwZE83WitJaktLNzFkOGxJYURkVzJ4LzROSDVMUDdqd1UzZHNITUxvTGw0Uzh5QnRJaENmUTNrNWJUZkVOMnF0SWw3S3I2ZDBsTmJkYjlWZ25OVDNqZUFiZlk5NTBxdlFCcjFmcEdqdVpmWndhZjlHckcwY0c2VXZ1MzdMMk1ZQnRqdGVhQmVYNDFIK3A5VDUrWTdmZGUrVXp2SDVRc29IKy9QeGlScGM0ckx6VDJXWnJCbitvbnoxbWd5bmJSRmxtcXZLbW9uZFFyM1ZHRDk5Tm1iMThyaHZJMDhodnhUaEJCMW5WcXJmUEJ1bnduRWsvby83VjdkKysxdmRweG9XTUwwc2pnUDhxZWdiNjFldHYrRTRDMzBLNVNTL0ZiTDBmejRlajN4SmxFTjQwZ1ZwYmNsNzdBc3ZPcVFBOTRVeWovWlBhZG1HYkdwRTcydE43dmNiNU5wQjdicStOb0Z4M3BmdXNhbE16RytmODkxV1dTYVJ5S2ZHVE5xYlZoNjluZkVENnpiM2Y1NVAydlg0RjczT0YvSG91MGdaNzllM3VXc3FmTjlVaFB2TjdaZUJvUXVkZzdKY04vbnRiVjN1K0hJd3lGNit0dllHeHNFNmpmR0FWSlg3SFZYZWY3SGwvdE5KWFZ1MW9Tb2xHMmZaR2dTMjhPNWtEUERQeDdFSysvdmxjRkUyQmNzdi9mNlhyZ3Jsa1ozWFkzZzFmQUQ2NUlFOHFQRk5QZi9RL0Y1aEI1djUxQ29QVDhEUzNRRWZ0bTliRjYxSHoyZjc2OEVmM3NiNnhnN1RLeWRLZzFvUE1QN0ROM0U4OVdHUGp2RE9NYnA5WHhUbWtTN3YxK0prUlBYdHVNL0VHM2dVS3plRFFTNEtybThHc0gvWjFwemNPYkQvVW5sNm9leTNKUHM1K04yZTNNTWVPa2EzbjloTFhLa3YzNk1lVzVPUmEvYm12c2FQdG9iM3pybjFCbVhmRG5KVUZKN2xIMmFtTU00QndoQWk0REhrUUpkTitraDYwWmR1MlpYNjhPUk8yU2VQdkgra3I5M1FtM1dsVEpXbkNWQTJkRCt5YWVWWTJhZW5OcXF0NGQxUVUrNmRXY2pVSUdaSEFwaEFvVCtCalRiYkpPR0xha2VMNDV2OENKN2F1RjNXQXRHVlBvYjlyY1VQSXhpTXZQRVBrSG1Wb1llT2NwYkh4RzZwbzlWbGI3RnBXeGNlbk9VUkdFay9MTEF1c3pmeTFieGZyMnVzSERGRFI5amZPYVhpUDlydkkxZmxmcWd0aDJzTkdzTE1NZlRhYVNVcUNGM3J6NGFPaWJ0UVNTd1YyTmNoMGRIcGlVZ1QvRkRrRndFMGF2a1Jjb0JxdURtajkxcDl2ekoyWDk3NVpqNUtMZGlHWU9xTHdnMWVpK2hNQlMzVzVIMTFEOWcrSXZBVUVUcWFldzdNN1BGMkJnKzQxd1l3UGhaVE02Y05EblFrbjRVREh4c094ckhCRHlPd0ppTmNCTURwZVdhdnM2bFM5RXlEUlFDcTdHZWlNTWlNeVJyQWtzMWtjbHdUSzczZW5WZXVxNGJ6R2o2Tzlib2dMU2RLNXdQMjkxZ2p2cXEwYk1BOUFhdDhXNDZENUI1dVMrRWE4T2luNWhxQ0QrVVJOczRjVGRGODhFeno0RW1hWEVNOUtETWpaMnFlSWYwYjhyaXRkaDFIVjRCY3MxeGQ3aDhzbnBWbnhUSHNDYVd3S3UwbElHN0hVN0RmNzc3Z01XZkFFUU04cGFRL1U2ZE55clhjM0RpRzdCK2dJU0RmTzBadjFKN0JmYkY4QzhqbjVlaEpGM3hBVjIyait5RVJKMWFreS9OSUJFbzFsQTZhY2dmZ3pzVHhmS01yb3gya0c5UmlnOGgvUjhVdEtEVGN1MDBVL0RiZDk3VGFhb0xsWmJKWCtJZzVLd3VxY3IwOFZjbTJjeWhrTzI0M0F2UUNNQUJkTmRqNzJrM3EyOHVoaDVOc1hpR2JxWE14MVdJWktGZjQ4dGh4dlgvVDBFSHlkcENUWHBERitRN1NBN0lNV01ZbEg4S2o2b1crT2Q1WGR1M2NvdE9iNWRyNEtUYTR4YmpPczR0SHBOUG12c1hYY015Y284RDkwQ280UDlMN2tkSjFoRWFyT3ExeWxKcUdDOEd4UkRxNkFRYm0zYUoxQ2R4RGVBWWlRcnEwWDU1RFdBNDlsQ0Rlb3o2NFZDOVJkS0p1VGRrRy9ZYWlFa2JtVXIySVhOZHNRenFwNHE2QTYzWTVqTEJNalZUbHpwbWkrbDE2dm1PdEc1cjJxK3hYQy9jTjlzcXR5c0JDSjFMR0ora25CR0NIK3VVaGtFSk5jZWZ3UkNJL3pFUitrWkh6R0ZCKzREcGh3UCtmbDhScHE4Z01SbjVRY01LNmRncld4cFkzaUorbWxkWTB4YWxWdUNjSVYvQ2N3L0xZZkJXWlhwVm5wSzhyMzZmNlpVMFBzN0xJaWRZSENBZXdqUVZOUC8wQ04zUWZwNkkvNnhFYVFQUmE5QkVyKzQ0ZVdjdFVZRnFISENpYXB2a0EyQkhzZTQwMHpZeUw3QTRrTnlIZWIvRzRwSmZ0TWI0NDE4YWtUaE5YV3pxVWRlSEtIWFhtcWszNnlibkdaQlNwWDI1dVQ1N3pxcDhyS2xvL3dSNkJoWjlSNmlCZ1ErcHl2NnZLKzFqRDU0cG0vTWl6bEh2VTZ3enBNdVk1MUVOZEtkRUszNkhhTy9JK2c3cFlHR2RxOTZHVVNjdUN2N1ltc0JraGJleDl3eXZwWVA1MEIyUjZEbXc5KzZZRFQ2cUt3Z2dsd1R1ZER3cmZOMmJMdnZYSWQ4eFpNQ1QwSHhQK01idXVlL2YwMERWN1VscmxWNDNtejlxejhrd0k3amRYbk84UytXbFBWYVladHUzV3BKMEVvblhZQWdHZXA2SE9rbEp0R3BpelhldFpVTFllUXFlNm9XeEtpMVBzd3pQYStSRCtIOWJhK1RoSUx1RngyUjZXMVRNcWpDUGMxRGJEemtmTjhxY2NmNk1wL3VGSW14eXEvVkNOUDQ2Y2dTcDcvSlU0cGsrak41eHZvbjJERyt5NzdKcnhndXo5c3FEdHFNMzYzSm1xOHV6WHlYTlZoWjJFMnhiQmpnT2xUa01KQm40Nk1pYVdheXVrRDUyVUc4RTRCM1lWa3VraWtVUHJ5amxOWnlvUTMza3gwNVIxM0l5ckV5MkpLRmtHZEE0RlcyR2ZJYnNqWWxydWlQeGlveW5RcjBEN2h1eEM3TlBjMCtNMEYwcno0aGJ3a2Q2VityZkFMeTNrWkgyTlRUVGMxSHFuVWE5UlBhU3Q3amczVUVDUXNRV201WGtneWk5bWRHZHBLOERld0ZBL1lGOXhpczdMb1g3blZLSG4wTE1DMzdkUUVXWFY5cUJzbzlKM05PVHhEdUFFMkVMMUdBTzJBM2dDd3pvdWJaQVMvcytvUi9PVENubTIvUDBXbnkwa2RDVHlzUERkdndWNGdYWVZoTC9raXdrNTN5eEIvbE83Z3hUd3ZzV3ZtM3R6MW54SVlzUERtTW02N0MxSytneXp1aG5JbXVMTThiSjJscmFRdlorZ1QvaFF0dUtEZmQraGIxZ1VEWjloOHpBZEEzREFEdDh6Y25iRTdtYThNOGRGMlVNbTNtQVBIRXFVeFFGM3UvWnRkUG90dHZpZFkzWmhaMndYZTcrdUpneDJGdkEraXQ0SDk0NGhETEJuQ0R5eFVhNEJxZFNURGdCNmF3TExWOWd1NlVVUEdzVEJWUStpYkZySVdHVTE3VXRaNHQwNzJJRVhSYnRNeGdJZU9VeXAvREpacXp6OUxSdHBhSWgwVkhZUFcvbktEWXBVQWc5QXVIRVdOLzB2b29CVGdneHNKenZhTXMwbFVab0NlNWlGRjYrNXVyeHp4QkI2MlVqN2ozZGVJWDNHTzY5bzhrUWF3QW5hMXZSR0l6T3d0dUxOL0diYXU0TW5ZS2s5ODQ3ZHFEQ2RRTXNBUlM0cjFpWjlJNFVZbGlmOFJHOUVlc2djTkdVQkxPRVFkbjJ0N0N1bGdjRDNZQjVQNUJmSVNxMDB2U1N3ZzNXcE1xVE5UQlFHcWE0czJ0V0dYUm81Z1pwakNTZU1EMFZKVlk3N21DaUxDRmxDYktTRmlveEZxaklIR3FuQXdWa2xHUjVMUDVYbW4yaHQ3UEdCc3J6bllacW84bnhESW9HM1dMT1gzWnRKQ25QbzNUSmRtY1Z2b3JlT2owYS9xamRlMU1xTnl2S2JMOVZJYXJWOHcyc3VmV0Z4Y0VaNWpIZGVXZEs1dURvUzVhM3Q0ZXhvcDEveUhOUE1NeDEwc2R4eVNUUFdJZ0ozUTNVMXJucWlkUThMamxYdDVzTDJ6R24ybk82VjBhNDROVDQ4MlltaGxDYzF5NnFoQTBNZDVxWStRbldMWnNKMFBTYVJtWW9uVHNrSWZybzF2QTd1M2ZPUW1oUFlxZHk3cFN4R0RDTWJlU09ueWs5M3JzRGorbUNPbmRIZHgycHYvVjY4R2VTbTRMcEcyVG1pMkUrWXNUaVUzbVpwWmFKby9Jd2ZybkVKQTdJeU1iMlVOMldVbVluQ29xUThBZkx0c1pzMUVKOWFzU1U0WjBUUWdQWEJOaW91OGNKR1NCbFBab0pMWUord2gzVjhyMGxKN3hITDlaemJRNW9hU3pZMERxeXZ3NUU3elRqQ1hTRGUwMTFSeXNnNHVyMmp5WDdBM3pWNlFSQVBaYk5vY2lzRXRsQ3BhRkRoV2FKYlRYU1o5TTlpTFBtS2xkMG5Pb2UxK3ZtMkk0YkRCT25mNkgwTmhpOXhoVzg3Z3hueTlxSEZTM25jU2RtNWgveTl0S1VlbGZiMjF0czVxRFRaOUdpdnJ0NGZyOFJwMVp0QXZGektPb3hycXR2K3NhZ1VPNjdWOWRzNlgxcjN4SktudXZhWGxqd2JlWUl5K2JhUUs0dnllRjNGNG0vNFpsMmpoeVp2RzZ3Qk44K2x2VTZOOURJN3Z0ZTFwcnBsZG9XNlVRaDJvb2Myc0t0MkhRZEhrNEJOdVFYMjRuMW5MaFBhc29Gbkp2ZDllT01GeWg3QmJNa243SEZCMm9KZFVhUUE4S2dsZkNDOFVkalZWYThaNnNTZVNHemlERVdySDV6YmttL2pJb1BKanh3eEdEcTNrMFd1eTIzVVFRZllrOENlN1Q0NDZuanZpTUxJVklSaExBcERUK1hYTWRhMVJSTmtWRTRkdmNkWnhFZ1h4b2ZTYzU1Q092N2tpVmdmMStGdHpxcjZHZkRvZFBuZWdYUUNmWUFSTHNrYStyTW5aMmQraVdBbURXY2FQWVE3OFAzWU0yRGZPQ0JqM2EybEFEb2RkTlJnN3hQWkJUdjI5R0NsUW9mY0hGU1VXQWpGRFVJN3NrWVk3WHFLSUY3eG5wUTNaajNMYTdpVFR5K0JuYjhzWVJ3YjRaMGplanZVdVl1NTJZZmRsNWtIL3h2ajk4NktMSnlDNVhuUE1ySFQxQXVkNUlScmlaS2dTQjBQTTdheEVFNGFDdTRXWGVBMWRhMmNWZXZseFM4N1hOd3hieHU5cVk5YUVUNmdnTVlFWFZhRys3VWV2V2lMbXB1OUhLVklFTURBVHdKRnBlSzJjUktBY2xVYWtod29NUWNEUm1KQUZYc2NNV09xQ1hjY01NR0pCTnlQR3N6TlQxRy9mNjlNUURZbDNCdlp3UU5rMmVrQWsxNE5IaHhOY1YyMXQwanM1Y2dVWWVCZE1rWEVJcVlZb0twamhSY1QyT3lNc010U3hJRTBxRzdlV2JWRWV6M3hoMzhEc0RJOWplM0p2U1A2cVVVWGNaQXhwZ0t1UW9XSkR0cEV4bmc0aVMrcU9BR1ljakJKdThBbkNLdVh0eHpIajdwRWx3RmhOK2dNUERRSGlYRDdSMEpMY1dFYW9rUW1ZK294MzBBOGpIT05UbXFqcXI1STlPZ1FnK2libmNUWHhtMlAwTnhVQUNKMml2dWtpeGlmN2NZNWlyYXdhRDFlN1VKS0VrcGdrd04wNDZvK1RCQW8wN0MrTCt6ZU0vUEFobXVkWHVrcU5zNkRuNXRnYmE0Wm1JMXJZSkljTlRqTHZzOEluNDM4MHJ4dlRiU01jVmJRYUdNUzh6NURSVTNEU08yT1UwM2VQNm5LM0MrQ3lQeW9ZNFNBSm1GQU1yTGtmbXlXdEJBZnVjL0RhUTQ2bms2MFU1ZGNGbFdiUjRLV0ViNk1raTUySWhXbHppeEVNaGZBYTFhU3hHVUY2REREU1lGNmtocUhvc2lGc3BvMzlLZ2lIMDliRG5FektlQ0tQMlNmUG81Z3Uyc3dOcGpENmdKemR4aVY5d0QwTVgydjR6K0lqNkpLK1JnKzZrSHBZczd6NVFoVHNFYldjMXhlRUJkRjcwcDlvQnN4UHBzQzZyV0xRTFhpd2s4Mi9GZkZPVEN2c0huU01ZSTBnK0U5N0xwaTNPOEJUd05UR0xxWTNybEI4T3JsaXRTbFVIVGpzSEJkMGJVTXo1WjBXclFzaDNCNEtFU3dpR2paUnVpU3FYajJZTmpXblNsOTZ6WmZPRENaaVZvbGV5cmJkSzh2anFYbEYzUnBMLzE5dGJERE41ZmxYb2plemJkcWlMV0M0L2VNT1I5SUFUUkI4NUVKdmxWNDhXZHhBbHNtdTRZM0FtdHYyeVRCOGh5Tm5FajQwS2VoVCtDWG92czVTZllINVNXdUxrbjBrTk1MUmVpd1VtUllKdkNYZENIZ01WMkZDbGdCUFlsZW40ek42S2xiQVRZM2ZWZnkyZEJETHRVUWhucW9Tbk5ISGZlcERnenY0Q2tHRlo1T1FPM3VWWFJKNi8xeVNVeCttQUx3Z0VsTTAyOGxMRjNJdTZLbE50d0wraUpzUW9OaWhrL3BQN3NHNnIwS2pSNC9rVUd2UlF4dUhIeUo0c0dDdHZINElJN252dHFiK2t3NDgyUXlFSi9hOEk3dklWVllDOE9jTTJobjRwTmszakFpQmJUa1hoSDJGTWJRMHlaU1RrN1FWazRRT0dMUWNZMVFjbzB4T2lVSFQ2V3pqUks5K21WN1ZHZzR2S3ZhdXV0aVRjZ21KL2ZDL0ZVMGlrK2JyQjJSeUJodkdNR21nWXJqVENmNFJHdCtZbjg5RjRWMGVudDRndVIyV1pGRktOUUNYVUpOa0RKN0tmNWx0SW02aWkzZ3BYTXdUSXBrRitCdjJOeldwdkhIbm1ScG9OTWtiVGl0MHJ0OStwRE1PdTNOclpLMEh5dHIwd0svcXkxSFQyWXdLSFJMTlRIOFo5WkgwOW9aNjF0YkN1NXE1alh1azZueFNhVHdmZkRmK0hNbmpReGxidDJpZEIvRGg5Uzh3UDEvMHVIRm9jTzkvdkZ1Wi95RisyY0pmcXBKOGRZSWF2dUhpcEhEUld6SWtnNVRzOTdRazZURlI1ZzZ4R3R1bEpmTDFMVHlRWk5PaEx3cVR1QjhEcms2NE5saWVIaGFaMWZDVk9WeGZIcFY1QmZFam8rZnNVMHlReDVubGp4T0hxQi93QmE5bDEwTFJNS254MjNsMHVmQ1JlRk1FY09MWmMrSm92aVhIQTQ0R3crc2JUeHlzUi9xUWQ4QzJjUWtoWERTWDNpbThKL0EwK0N6bm11VGtYQlRhUytLM2p1bUdKK1NuOW01ZGhwS1k5eWhjQmwxV3VxbC90QXNqeHhTNEc1MVlTa0NsUjVHVjJPWStjaFQ1Zm1HcEZRQVB4amQxRGU4SFpvZjZvMTVHemY5TGU1SlJESWJGMmlnK3hFcnBRcTFsRzZCN3dyL1lucXA2RXhmZXJpSEY1RVNYYk51OUJYb3RCT3hVVkhhaVh4SGFLMHNVQ245Q2lhOTJURkNWUFJkeXM2Q1pzNG84cVg4RWx5QVErdkoyb2sxcitrd0RuV1N6anZqOEF6bGI4RUNUUm1tOEdzTmpDdHBNV0R2VTZmZFdIbnl2Qy81UzBQWUU3Y0xQUjcxdkpsdmpWRHp6WEJ4RUcrS0syRkRNeDg5VU5kT0FNaFFmeUJCV3RldmwxaHM2YXQ1Y1pJRUZnbzBKSXd6OFdhNkJSU3RLVzViay9zSGhJMVJwQ29hdkJKYlYrN1E5Y0RMeXBHNDR0cUh4aU54eFMybTdIRXhHS2trejVqTGhjaTEwUlhyODRWSE00YlZrdVhxc1lQdHJUZDZBTnhvOWhhdU5RR1VNVjVyQUUrd0ZIaThObVEvQTVMUERNYW9iRTBZZ3gxR1VXTW9KZEExeUJKT3BuM0JyZDhyeDA0WXlhcDJCeG1ndEZJemsrSVVxbFFPRjFQTUt1WFV5S0pHMTM5cjZEZ1ZnaHR3QnA1YkpFVUdLSUJQSFNPQlk4WU5VVGZtMkJzK1FrZ3NYc25zU2prczF5dkw0Q2FscDFjY2hZdEZ2bDljMzM4czJrb2tEOUZBS0RuaFo2VmtPUkpadzhsSjluaFYyY01HUFN1TFdzUUE3UjJRQ00wNGJJZ2lVMGxlbE15Q2tSSlBsUmVwTGtNTmhXRllsOCtJeHZjNnJpWjBZbUJwb0hHa3d5MjhjUkllcDNMTmNPMVFQUytMN3pWNUVjTmplZmliYW5rcmZDNE1jbFFzVS9iRmJJcmluNWxZYlRwYTFJUnY1a2hQVVdxTWNTRHlMaXBzb2VZczlwWjNnYlhrby9MTldoSzJMR1Jvb2syZUpNVjNEb3B5cnVObk5YaE5hNzZqZUtxZzQ5b1JRcnBNL2VSeFNCeVJaa3RpMmZMTUwxMjFzWWp0aE14aXJjZWEzRUpKK05xUlh2YllHSkw3OWVRME9hNjdMcUx6ZEhIWkF5NGNQR3Foc21YL1ovSW9jMnpsK2FNdkpjMmFnZVZqYXh1WDB0ZHhTNVhUUDBPN1paR0UzcFg2VlF1bjZVaFhwWno2K0xHVWlzeGtDcnpLZGNCNThiRThZdFdqTEF1NTNaWmZwSm95RFRVWjBEdDlPMjBwSzhwM0Mydlowd1EvMEFJSlhzZFRaalJIVzZOUzhnc0xNS3RYeFpTZXAwZjJsMXphVm8rOE4yVXhxdktBeHRuOHMxWWNUNEc4bnRlT0JkZkhyRjdyWHhUR05YaGsrTWhOdmZRZGxlVFg2YVZLbTRYOG9vNW9ZbmhKMFVkaGg5QUZJN2Zla2FPWWplL0RQY1JGV1d4Umd4aW14RVlaaUFXdWdGNENsdWhDTUlOQmlyK3I0cDI2OEJOZFF3TGxIM09UYnlIaktMcW1MdkFzTHUzRWZOMXczTFNLUXhnTmdCa3BlcHlHSTF5bGZvbWZPMUxPeW1pMk9BeDRNdFNscFJSdFBHOU5venNwUWowMDg4cEZkbUkrSXBmaU9Gb3d5TVZKN0dwTGk5eEhqMllNNW4zeFpyNWNUTzR5OUh6azI4Q1hSZDFWSFh4SUt6SDRZVHBUd1BOTytSMzJHK0JkK0lMckc4dDN0d1hrcU55djRSQWIrdmJrUlhyZTBHbm9PRndjYWxKNzYvb0JPRHd2ZitSNlNYVDVYc01GWGNmR284cENxWkxQZ2hPcU1IN3lSbVdaSkN6eitJcHVGOEYzZ3B4NVVZaVowN2Vsdk4xMmREOTI0UTBoZUxmeFRSdVZlei9JTjYyamQxSU0vWjJlSjgvZUdYRjZmdVkraUtiMzhiVVFQMzVjdEFJOTlCN3RKRzFkdHk0dkwxZmh2M05MZUN2RU5ZZXVhWG5iY052dktpd2h1dWJnejNxV3V0SEdPMERNWGEwL0pBaXNWYmoyUXV1YTQvRjlJWkZ2cjBKeW44YjFLdVE0QU84MUI1Z0R6WGU1c1hVTFBDanZxVW5naXh6bjJuNXdsYmh2eVYwV2wzSGtlMloremExdE8wYXY0SnRzd0gvaVRmUUVnRWp5MEx5TVlqUVE5M21UaGZZdjZPWVFkSmtJK3NjcTNHUytqV2E2NVBUWUUrRGRLdGZjcjZzbURLNWFYOUdFQkJicXpUUXBubTd0alFHZStGNlNYbkE3UFRYZHIwMHpOQTVYM3VqeW90R290VGNNcXNjeFBpRnpldFQvR1ZvWWVTR2cvLysxSkJINTlzSitoSE1SRko5WUkzaXRnZHlQTGlqSkRMZ1JtT2pRcDB2bUxpTzBCUFQ5aXIzV2FOVXFIMEl5d1c5QUVnVVAvNFZiZUE0Zkk1bEtIalZDK0grVHllczNNejNENzMvelJ1dzJYbXJYOWdFOS9MdDM0ZDg1M3JmMU1JdTUwTGF0aEV0ZE83RVJHamt2NU95dHZjazVTbE55UUUxZS9YVkN6N0hUQ3k2TExUMjFMN2dZN05jRlowRlkvMExKYW01c0hRNzRMeWFFTTZYcC8wN0cvS09pOXFpTUpjdjh2eTFsejl6VC80VTgvcGR2S0Y3ajM3eWY3RzNrN0thV3o1cU1jN0t0WC9CYmpYdUt3S1UzN2lpa1NXeWI4RXV3SmRjY3VtME8vSnUrdnc1cXJJWUw3RmF0aTlXeEsreXdPb3YxalI3WXFiMGhCSFBKZlVkQVlqUDNndHZZM3pKdlkxdlhYTHJKN0IrVjEwb0Q5cmszYTE3WGN4K1l4OStLc2pUTzBock1PMzBUZXFGendaMi9ZUmNjdTJGaW1LUjZhTm9YM0ZNU2haLzExTDNtL3VPcVFDN0ZZVmZZbWxpdGlvRlhLekEwaHVJL0lLUk9ST2EvNW41SDRINy9mc205L1lsYjJLRmxieEl1Q20zT2REM2Y0bUo3ZzlGK3hRMUR6dDVzb2czbjJodWJTOUlvVGpqZDk4dHRTU0tnU0Qzd3hUN2xQRENPbjNQZnNpaTFMVTRQTFM3V2s4UzJ1Q2k4NG41NisrTkhPZmNyaEZqdStoZnVxdHovSy93cjg2WWQ2b1p2VzdkMkR0Nk9OMTZZa3MrdnFuZU1jcXZXVy96K3FsVU1RdzFXM21zSkJuUHNsSHNOL3FCaHFORUlFSENtYVNjSnZwcDAxZUorNTdEZnpWbWVtYjdoVnRTRm1kVEVZRXJ2a1F1amxIc050bGhNdUZVcjBPTlZpNGJrRGZNK3h6M3Fucyt0V3FscmM3WDdQN2tnUzFJdXNWTU84aFFEMXhXMXVEVGk5SkNMb0FTckFHU0hGdlB2alI0Nk52ZnFFYkF4UUFxd0tia1ZkYy9ucXNXdDhCV2dsYUc0K3VvUzN6UHRWWXQ3YlhrT0dSU09TQys0dW1LODV0ZHdjeCtyK0tiV2RmV1BCR0hBc0RrZGpndFFDV2VwamxsZEpvY1hlZ0t1R2xSa2RZQ1VxU1dtRzZBcFc5elZHL0QvMVk5ZXZoZ3pDbFBkQ3hIM2hGRjRhUWR4bW5Ob251VG9DcHZXV1AybCt1OVhzWjZtOWlaTXdFNWJrTGFaalQ2SkVpZ3dBRVVCMnZMQ3JlNTdnTVhoZ01DRURnSENVaWdzdklRTG8xSXdBM29NZ05YTGVTbW5PN29YSm1sVkpHQTZMQUQ4OGVQN2QrN1Zmd05BQVpZV3RtUHY3K0FZVjl5cUJTbngrM2RtZ1F5a1F5N3dralNQZ2ZpSjAwc3ZCTnllY0RxV2Mya1VYWEE3MXpOZGJtTS9ab21kY0Y1NnhTM1hYaHdEK3g5d0g1SnpuQmxsdm9XdGRjNUxFNDYwL3FqS3RCS1RDTHRtMnNCb3RLakJnclN5aDBUaWtTMmlKZUNxaGN5ZUZwWmJSQ2tBTWl2VlFvT0VxckZ0dE9GZTI5OEtTUXI4SFc2Rnc0S3IxaHRNOVBVMzZNdHM0WHVoWFVKY2dOZkE0bWdyZ2VpaUVWV3FOZkJqSFdtblNmb1VjcWxKS3ZpRk13SE53ODVkZVF2dlBxTW1LSFQ3dW1IN1RaZ20rR0lEcFBVTmdQaDE5UVJzSzQwUlBESEFMSkE5cnA1Z2lNbkFHeHZlWjIwVnQyTW5UZGlHTjJVaklnSW1TKzJGUm5iekh1dTg5Z29qQjNBakdmUVhEdTR6ellJVlhxUkVhUEVWeGRFSlFXbmp5dEdVR096R2dmOG9VVFJ4M0RuMFFEUkIwMzZCdjc5QmdBSko3b1hId0g1RnNTaWhxM001dURJUVZDa3NiWExJem02MFRrN2JMOFhZMENlQi90Z0xuQTN3ZnJQOWlwNHh6Z2Nsb0wrNHhPWWtBcGpTS2dDbkY1eVJwVGhlbzNQbDcwQUcyLzRqTFg2SlZ3UG82OHJEMDVOZHZFU0VEUVNlazNLdmZUc2tlL2ErOTRaN3ZTbUovYmRmaDVmYWYzLzlmYlc2K3ZYeTZ1dnZsNnZWMVcvTUJpZXUzdTIvVDdLQVpndTdZQVg2UjJyejBab0pJcmxWQzV2blFMWGpyU1N2RnM0VytEL3lCZkZ2bjE4cVZrM2s1WnByaFZ3VjJyc3FmK2M0ZUhrL0dob08rRHV5NWFsMWxGOVRaa1BqQ0RYbXhpT3U3VHpoZnVmU2FKcEVZZVBJTExFMkRvNi9Kc2c3QldkcHk2RDRXdk9BeUJRcWpOeWFHWFFTWUhKZ3V6NDAvUXNRV2xCTHdnbVBxMTR3bDcwSjlRM1E5a0FHRW1YUGlBL0tLSGpUdVA2S1diVzI4d3Z1RmVINjYxK0syZkZQU2NQSDhDdnV4NDhDUTYrZjk3NEFTYThCVE1WY0ROaW5JRDFQcGx2Mm94ZXlQRlJSM1BqYStzS1hhZklDWG0waTM2YThuV2dYd21BRnQyclpscGRHK085Yno5NmgzeHYwR3VzVllMZnVUZTBudEhkb3hqZFlqQlF3L2dKVWhxbW41Uyt2WTg5Y3N4OXhxMWFXRVBBS0d2MGQwUmpBcVJrRnNZNnN2TE8wWmVIWkZMT1crMEhINzdqdlRVbGRqUGhyMmtZR1Zrb1ljWGk0czFUMTN4d0Fvd0orbE5EOFh4c0UrK3RpWUl4NGZlN2xxdlI4N24waUNvKytoMkZBY2NlUUZjT1VMN3BxWFpkaFpZQThZUEZ1NEs5dW1zYko5ZHUzNjh5d042RU5pQUNMbXF0a2E2NWFsYWtneHRtWjZoSWNzajh0a1RBaDR5ZU1aSWZXYkVXeVgzSjZIUHVlaWZqbWd2dXArbmhqeDFFQzVJb0hOc2l4MCtvTGZ1UTBQN0QzdG5uQm9kUk9IWEFnckJyaEpsTHNoWUEzQU1DK1VBV2s2UjJVNXpyOURtQ2owMi9vSnZqTDI3OEVsUVJkUUo0M29vc0kraHE2QUVmWFVkUzY0RmF0T2lEdzUzSjZ4Tm5IbzY4U01HbUJGT091U3I1Qk1RazM4cTJFMitnN1NoNWplWDhCRlUrU1Joc2I1akdoQ29OWnpDc29ZaXBSaVVKZkZsWktxMWtqSWdzQlJuS0JMMFJlYjlKOHdIaFp3MmhFR1d4ZHRhTHdFZ1ZKTHVOczQ5Z05Tck9NcUlFUjRGU0ZpVk9HRGhvK3E4WFVxRGlndmRmTjFNKzUxUXFQdFZxMWdMRVAvb3VHWElHTmNhS1UrOGZWaC9ZM2JLR2crWnNtYTNKam9Za1BnTGNMdUgvOTJyakNWMTVxQjlENGVOeEVBVEpUNFJmSGtWRUxucUl4c0RvL3ZuS2RteTQvelRsVUJIQjhmVWM4ODJManZRczBJYlFLRWZSTk8vQkszemhGWEd2Vml2WFVCZFlOQmRpdi83QytGck43d0d5QkZFc1cxRGdxUTAwNFB3Z1ppd1Q0S0srcFlMZ2NPazRicDNGRXNsWFVzSGxvWHU2ODBJcDJUY09pSjg4T1dZY0dnWHZ5dzBhOE4vL3FQWmJZWitJa3J5QmZjNjlOUGJCOVUwOFFyM0svYzFtWWVpbXdEMTlub2ZlTnBacEdJdjZEWVpSU2hKRElkM01TNEZpWUhGSUI2Mmxma2JBeGZ2aHNSb0FpKzM4a0piV0QvUVJqdWR6VkR0aWhyN0diZG1UWUY2NjNNWC9DSFV2cGtIVSt4N1ZVWGdhQ2ZuVEhFSDlDaHhtTmZUUkJBY3p2Sys3VkZjd1RIQmNjNERXZ01iSndIVWE3a0VOcGtFSnFZRVMrK1hOQnR3SjdETHV5STFGc1ZKQUpLMWNRTEtVRXdRaUF6d0hockZyY2IvLzE2NzlkL3Y5Zi8vbnFOK2dOaGluVUlucHBJT1RjdzJJR1ZFSDVUVzBqN1cvbDBQLzJFNUVPTmRSZGM4T05FM0g4eHlKWUJiVEt2LzBFL3Z6L3VDeUIyNHJTTmpncmRXcHJuMFZjSVZtT29xMGdvUVRIL3REV0E0bU1YVnJvS0VLVUFEcXQ2OVhuOXdDNysyUXJydkNJdEdCLzdZV1d2UzlSU0wzQ2JOU2xmbmxvWHc2dWZ2cjZFNzFkditraE4vd3NjdkF6cUxSYnE5WnZmeHBRc3VEamNKWnZNR0FPTDdXZnZvSS9FYmdWYUFGeGdRKzVKRE5kVGsrNHBXMXU3RlA1MWFhd0JkRTJmMkpyRWZRQUg2WnJXNW1QN0NjcjIrQ3NETENxdk1EV29oQTlDZlF3MC8wbE1MbmhLaWg3RnY1UXlmV2FxS28wcWRQTUt3UTlOQkNiSk5KZnVGVmtxbU43OVJyYTU3OWJkcGkvcVd3U2VBQ0lDVHo3QTZLbkNtS0o1Sk5nc3EreDFMOWE3WDc2ejR1M1gvLzVtdnNuOWE4MzM5LzlZR0YvOUxZMloyNGlMSnVUdndEOGtpeE9ncysreG1CNnRiTCsrWHExdWdML2ZmT2Z2N3BCOHZWTlRlcVM3d3ZtNkxpOWR2QVh3RjlTTWdNL2l0Z3laUDd3aFFkcURDMnB2Z24vWEsxMmIrdnFBZ3pCSGFMUWhqN2k4OHJlaUdBS0JRUEFzQlpLaWhFQWpxbmhxL0lieXBRSHc5cDZlS1pSVUN2WE9KK25qeG9SWjlSd1BMZXl4dklNdEpObERjTVI2L1JJZVFZbTBMcTlmRFlsdlNwSWlTcWxvQ3lMTTR3S2lFektrbWhDNC9QMjB0dWZPR1Q5N2x3OUxRd0tXRzZZY0ladXJybWRsN3FjenFYUjJnNHZ3SHdvemdpakpkd08xeUdFT1RUaTRIZFZiNTlKc3hlOFRYSEpHWHh6bk40dXVGZEk2Z05Qc2RnWWxGNkQ0V1NpRXdyL0pRdHBTUERHUHBjMUpnUUpJK0hsS3Y2NDJqcnFUU1MyRDh0Wm1BQVBsYlNLTmh6Rk9BVmp2dHdvcnRUYURlUDRNeWtpdVNtc3hvVFROelpuN3dFd1hvckw2M1JZYmFOYlVaemFGaWs5NGZ3SVZhd2tYTHl4dDE2VUpad2RwaHZQVG1wVktXVWRRejBSWHMxeE16bFNrbzJIV1ZLNElYU3F0TERwSUsrUWx4dHIyVXE4VXhrRG1BNzh4emRVS1pSeU92ZHh2dVJnVVFXZ1JUTDNxVm9tN09QajhWYmtLQnhqdzZNcDRWekFWQ2V2ckZZdE1ER3BwT0Flb3czaHgvOUlPT0Fha1p6QXlUS2pWOUF4YjZyMW9ZVlRHWGZENG9uNmhkNlNJdUpXSlBMUitCVVJVam9pdWdWejVsSGdwWUEyQ3JxMVVPd1NDVkE5S1V3aWVNb2hkYUdvckpKSnRjQUJ6a3l4MkFMN0pMTHJwVGFTN0RYanNKUTh4NzRlK2JxNXhub0JHYk92TVU1S2IrVW55bWRCLzN6ejVvd0NScXdIMFR3TEhFRWkvNTZ6a2dLSVU3bUlCeFdTbzJHTjlZZjBFazdqNXprRU5BczlaZ09JTDE1RjdSWEpiRDdqWEZhS1JZRE1HNU9vSkUxNlRFNm8rSnJPdU5HbCtVMjFINlZFTzFMMVVWWXRZSWF0cDRLcDVOdjM3eXg4Nkh4QVdVOVkvNWdRc1YydjZLVVlxeGFqZmxOR29KdHpvR1ZLb0RucENJZnpvckE0MWZCcEU3dDZTSU5GN3doVDMxRXR2NzJnb3Njczc2TjBQRkdmVEEwRUc3R3R6NGgrZ1piRk0rVnhIR2ZaU2VxRnRaVlR0VlNWQWdpVWw4UFZLUFVOUTQrUFpQM1o3VVp2c09NM0x3VkhZeHRoNW43OWVod1BNQlhZdUt5aUhJQmVBM3k5c2VDRG9tSlVYZ1MvWjZ2R2NBRU9JQXFQbWJWaDVpc2tuNnRGRVpmQU1yMkFxdWlhbWZMNk5BQVhrSDNJWDhvWDMvNTBnVFFET1p4eUhNK0Y4S0NLS1ZBTkNoSW1hRDd5OEVnNVdZWDZjS1VES20wZ241YWxEZVVnUUxhOXFiMUhGVDZ3THpLRVYwMVl3ekM1OTYwQ0V4cnI2S1pjTmRhblVMbzMxaE5nczl1NjZlS1N0RENOT0ozamx4TGFjbURRaGZZRnQ0UFYwSEFIWWRvT29PMmEyOWlQOW9aTEkwU1JiQ0ViSTgyQVBRYTB3aFdxczMyTm1lUU5jVzErVzdWKzQxNm5HeS9ncnJqZnVZMGQrMEE2L3JaYS9RYitXSzErZXdQZmVmTUdLcGFpVEFjQ2hDclltZDhoZU9qM0pvaHE5aHdwMXdON0NJQkZjVHdZVUw3bXZMUndCdUVIdXVFRGpIaXBHMlVwWjBXWjRkdUk3Wk1MTHNrMm15aURaOUM0MHZnR3hsdU1nRU00akRiY016RFc2UmlXSjN3blZmYUFsQzZnMjFmV1dkSFl2RUlJZzgvUHExVTYvdXRMeWwyS1VyNC9XKzFTVmwvK1JjZSs2bFdJeDhacUtHS2hqMUVkcThJSUlzdSs1bkQ5Vy9GcnRicXNQR2pJbnAxbUN5UExpbXZ3L3ZHZUZQUjM5WUpxbVBZdmtYRlIxcUo4TFQ4amxYT01HTUhXNG1WeDJORWdGdDgxemhtZmZIdEh6TWVtdDR2MW5UbDZ3L3ZzK04rQkk0UXM3OVdxZFEzK2dCbU5DL0FIdE1DWm4zOVV4cThZVTlkbERwOStpMDdxTmtGSloyZlo1MnloS2x2RUE4eFlDdkVvWmc2cnNOaGkyV290OC9HZUp2UTNoS09xQmJMbGVid3JhSGF4Y05aTFlzOEFsZnRPQTdndERnTVd4SGhSbXhWTG1IL241c0NqNDNUTDRuUkNqUktxcFNxeVVWUU5LM1FaVUJBcGl1MlFma1FaZzJsRThIM0ZycTUyTHU1L2ZEL0VZeENVTW9rNCtNMW1ac0hSelZzS3ZlNndkZEhha2lZNG5XTnRkZjVmQUFBQS8vK3FVMlZTWTkwQUFBPT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:49Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798588310"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ULXKMF3CMVPO2G4WTD546BHJDIMKYGCNDM2DRXEYGP4NWDNEQQAA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "631"
  uid: aa7b7166-b1bf-4776-b8aa-51577d737095
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OWlYS2pTTll3K2lxRXZvNlludmxjdG9Tc3FwSWpLdjRyS0FzaHk2b3lzZ0RSN3R2QlprQktsaFlnR2RYVXU5L0lCVWdXeVhZdFBYUGo3NDZZS1JtU1hFNmUvWnc4K2FVVDZMN2R1ZW9jZFB2TlRrOUIwam5yZU1GajJMbjYwbm4wdG5IeWgyVkhJTXhzcTNQVllidnMyemM5OWcwN3ZHZjdWNFBlMVdCd1BtRGZkWHRzOTFMcm5IV0EvcnIybGczc0JMVkVmOFRtMW9zU0x3dzZWeDB4aUJNZEFNWU0vUWcyNnB4MTRrUlAwcmh6MVNsR09Pc0VZV0xEUi9kMm9BZEp6T2hibTBralMwOXNpd2tEa0RGaFlOck16dDdHWGhndzNYUDJ2TXVFajB6aTJreUNQbUZNVjk4bWpCY3pVV29BTDNadDYrb2hlQWdZNXFEYmpQMlUyQUg2TkVwamwwRUFZa0xUdTdxNDZMSHZ6cnZuM2ZQZVZmLzkyOTdnQXZVVHcwOUhNYU1Iakc3NVh1REZ5VlpQd2kwY1U0WWZuekg0ajArUkhYQjZ5T3k5eEVXek1mUVFydFhYQSt1TTBRRUk5M2kwTjJZWVBIck9tekN5Y1U5SnlJRFFZYnlBVEhPVEdyYVpBTWF4RXdhMzlmV0lLYmF6K1BCTkZBTFB6SmczUWZtU2VSTXkvMWpIWVJEcGlmdmh5N21sSi9vNWJ2ZndjTzZhNE9zL21IK1RWWlBQOTFzdnNla2U0Qnp3VC94S1R4UDNBazVxRzlpSkhWOXNRMkJmbE8yVGNHTUhmNkRPUER2K1VIK1JKT0JEcitzekR3K3dYNFl4d2pTdy9vanQ3YzR6N1Q5MDB3elRJUGtENGl6OTdZbFdrVzdTVFNITXBEUkFJQzlBaWpiaGVqN2ladGQvZkpURThmMGZINi92ci9sNzhkUDhRN0pOYlVZUExHYXhtdk4vZkw2V3hFOGYvMWhjODUvbUh4Y2YzbmE3NTh5OWF3ZU02ZHJtaGtLcm1FS2l4UFlqb0NjMmd4R1lCaDdhaXlEWnB2NUQwUGw2MWtGSUJFblB0eE1kN2diOFRTZ1ViNmNSaGdsRXFxaHoxaUZvM2JucUlNUnUwTkFvS1BBczNHTDhZNjZEeE41R1d5KzJtUUkrekdPNFpXemRkTW5rendnaXBWdmJZaEozRzZhTzI0Nk5uYk9PSG5seU1ZOGRDMWNCUW5QVHVRcFNBTTQ2K2VManp0VnZ4VktLaHhmelQvZlhpL1BrQ2JJZHZONk9MTWpwU2hsMHpZeHpUWC9wV0NxM1dha1MwSGh1Wi9oUEExRVlwaXQyNlZpK25Ka3MyQmtlOTg3T1J1a2Q2N3BtY0pmSzVmUGg0NExiYVI3WDFZV2xZNUYrUldFZXJ0UnBWeFRBUVp4d3ZaWC9GSm1zQzdTUDRRM3ZqUnpiSHdOUmtDOWhlOUxQM2xMbm9UalJYRXQ1Nm9xVDVKMG91SzdaNHpKTjBTS2JIM2tHTzQ4K2VlOTNvamRLWlg4Y1c0cDhtQVVTTVB4eGFsM2o4V2JCRkdnc09GaVQ2VUNjN09GOE1zTWZaL2JpaGQvdzA5MkszYnlkWmNPRnRMU215NTYwVUJiRHV6dFpFa1c0MXJ2dzVrNjlkVmJLcGJOU3BFUlhCcEhabDdLVkt1MU1EOEZCV2FseWJQRjd4K2lManNHdW5QcytCNHpOMURVeXJxK3JVaWhPcEZCYmNONUtlZStzMkdGaUtPTlU0L2ZPU25tS2piN3BXUDY0WjB6dWtoVTdURFVmQkRObHVOZlVxV3NKdzB5Y1NEdFJlTnBwR1JjWmF3eEx2Uzk3bWpMdkdqd1hhT3FkazM5bktPTzlPSWxjYmRGajhaeDZPMU9ReVZ4N2U0TjlpbGI5alROVExoMjdIenN6b0xuR1JBWm1ObGdiN01EWEZldlRTdWtCczgrNUszYVpHdjQ0MFJad3YwZUprWTBDUFpqdmpJQnpMY0VaMnRrQTRvODdDN2lkSVlDMUxlOVRYWmpIand2VGVlUTVNajVYakduMXA1RWxMQkVlekZTeTUzejNSaXpiOWswZmRMVUY1MXFxRk03NnlUdVJIeWdyNWFtbnFiY3BnVkc2VXVXdVBrWnpjQjdWN3M3MGg3RzJHQ0pjTGZjYjl6OExwanREV01KMmppVU10NW95ZURTRllhd3I4MGhUYjRlVnVVeWtuYzdLcWRxWHVzYkg3dE90MEhYVVVlaUkvTWhaK2NPZTRVdVBKaXRubGcvV21qeDBWK3g4WnltRHJzb09YRU9SRDU5Vkd1NmNaL1RsVkJzUEQ1bzZaWFZsRGxSMnZGNnh3NTRSU0k4SXJ1cDh2MUxtd0R6MHFuUDM1enZEMXlLdGkvczFoZkZhV3d4U3VDL2lwRGZrbldoaEtaZU9KYmhBRkdnOHNTSUlFMms1NE80MlQyTzFLeTBXUzIycGRxV3hmQzEvbEsvQjUvdDFyMnNHTWhBRmlIL2N2YkljZkZSNzNIaTVBWitsOGZCZVdzNC8zMitrKzgvM3EvMHRmK25JZ2dzTWoxdnJncnpXc3lxOW13ZUtyaWNTTUZRdWh2eEVuTXk3SzFYcW1SbjNkcVVzRTdKdkZNNU5nU0hJcnNrdTAzc0tEbmh0SHo1MHZwNjFNTFEvWEJ0RTlqWStUeUpROGpTN0grOXVQRzRKNTJXeWN0Y1NRS3IxYnlGc1hJdkg4eldGY2FZaC9vVFczTTZ6SnVoZk1QTkdmODc2dlNFZkpPOW1DMjREK1pEaEx4Mnh3S2M1c0NaU1pQaldRZlJHeWFQYXZTbjQ1VHJFNjlzUUhnTTBZQWJ6eUdBdklUMDhXY3F3aTJqcExucG5aMTFuS293MzJtUUt6UDZ0ODJuZHBXbVI0TkRBMVFRcDA5VDVBZkkxMDVlZkxBVmttbkpYenNjdis5RFZXN3FOaDNqaFpCb1o4cnluK1ppZnpqSVIwc0xOU3BFMnBpOGZ6QU9lczZuS08waWI5SnhRTzNhWUdyNjh0Z1MwUGtpcnhadytJZm1RcjJ1MEtmck1FTTkwSUQrZkxiaEk4MXJvMHArN2Q1Q1crTHl0ZEx2c0VyeEhjNUppc3pjSHEvNFVXQjlEeDBZMHRueGI0MjNybGRvYkloenN4NGtveUhCL0lYeGR3eC9zTEdIYzFaVmh1cHhNZ2VhRHkwOUVucFYwTms0TmZ3aHhOVExZd1ozcHk3NnVPdlc5YXVPTGI1R3NvbmhUem45cGZKNzVhTTcxL2c0NndrZnBaSDg1cnpPaDdQWGxUWlZPOXNWK29UMkMvRkNRVTBzQWE3eVd5N2NRSmlaYy84ZXd6dWNMM0lJOGRnbmI4Tng3Y1RMdUdYMEoweUQ4RnZMVSs2UGZaZ2I3MUppSHlITUZyN3RUNW12SS80N3UzYVI3VTkyejhJYW1aU0ozS0IwRDh1NUxpTitzcnNoOVRSVXBHZ2VIVXZlWVo1b3k3bXJxYlN3S3dJYzBieTh1blJ0dldOQ2RKc2krcmd5QXlFL3o5WFFOTmdFR21BTExCOEJpNVF6TGZkeGVWMWJPRGIwM1dJNHNORldMTk5VQ3BzZTlGd1VKYUlUUGFRSllXL3dtaGJpTCtXSE9UMGFPS0VpUmxvMDhKTC9WYWFxcEVqQXowUkVETEh1VzVmbzhrWWYvbzhmRlBDdkhYd2gvdUJhOGhwRkh5N0taaXZ1YnFlMXIwcFRCcHB3WEJ3ei9EdTBoK2pzTEhSbnlaMS9hV2V3bDBpMGdYMFZqQ21NZjZsY2lsQXRDMTdHVVFXUUU4eTdVWTBRb2c0UnhLbDZQTTQxOTc5eDE3eHh6TXUwWi9qSW12RGZWRkhsakVqbGlzTk0vb1E1ajBqcVNPa2V5aWFMTHc3TTgyVStBcG80OGtlODFhQi9LS0pIblFrMTVTbWJCUEp6MXA4QmtoejNUbjRPWlN2U1crOURSV1JtWVVOWkQybVNIYTQwZnVLWnY3Y3pKZEtkN2c4akloZ2RiR2F5aFhvWjRZWEQ3Vmh4em1hVU13R2NGMHNjY3pLNGxLTmU2Mm4zUFh5bFBCNjBPYXdmKy9mNVBjWXgwd2E3RnZuZDBRWGFOaVJTS3dyQm5UYmllTmJsMU5CL0NVWFpYckhOYUx4U1NDTzZiRHZYU0JSZnI2cno3UEt5S2NUeHEvN09WTWdpMHhTakY5Ti9GOUVmb0grbzR1aXJGK0QyU1Ezc0Q2U1FqVHdmVzhyNExydThnRHZ2RFNCTnd2NUtxQVJOTUFaejNpZ1d4cHR3aDJXRUtRTkhVNlFIdXpTY1A2dmxTdUZLbHRkRWZwWkRQNmNLNE8vUEJidFpmUGEyVXA3MHVYRDhoZlpjRnFaYnpNby9JRENFNlFMNjlVcVh3a3pjS1prR3VkeUJkZHFNVC9GRU83OE03ZnRDMVZRNTh2dTk2UzErRzc5ZTY4Z1NXZlhtOVl1V0R5V285Z3hjamRURTRRTnl4MU52Z1I4RGhYaGdmckdzNU0vMWhCdGV4VXJsSXB2U0ZmTTByZHJoSE5nbmlhUWpmMkZ0bEhKdUM2OTZpdGFLOUpuTGlNdWUzZjVyc01GMFNQai9OaXJsamVTUUFUQU85K09MbWVwUmFFN0RYN3J0RGtkNlhwZVpDT0doNDdWREdIRmFLQmFiN2wvSUpGMEQ3RGNzSER1cklrQjkyTldYZ0dvRjBtUEVsYlJ0OUtMdmdmdDloM1hVeTMxbnFkSzB0dUFqcWpqcVV5UkJITXU1bTJSMStlbDRYSXpaZEJaZEhtMEkvelVadlB5KzRSRk9uRUxkRFRaQ0JlVDNmbVpNTkxkT0t1ZDZnTnBCM2o3eWNSNGpleUZ2MTVZTWxEQlA0MjFEa1pBWDNMeE56UG8vZ2dXVVpsRGZ5azhoTDVmcURmSTBqYjhXTzkyWmZqcldGV0g3RGo1enBwRmlIVTUwdm5rc0ZaenlJWDNQWG5NeDdockJNVit5VGEvYWx5QzV3WmdvczRUcURjMFUwdzR1T0NFai84SGRROGovWXBvUVY3SmV5TjVaUDdzcVhZN1QrWXQ2RHRRSHhXUUNYbUVhTGZpTjZ6VzM0VXNJSHlnRjZqd2FKcHZTZ0xEeUl2SnRxbGYwYkhJeStuSzNZWlhWdTZxMTNBM1VwTlhrbkNoQi85MUIrNWpCTXl6M2lNazBkOTNSMUNuR3p1U2YzdmJUVXdlUURrbytvejBLUFJEUmdDY01iU0dmUHJiRktFNXhySXAwTjBRUFVZM3hJWjJZMkxPZmhXenRMNk8yTjNHL2dENkV1azBJN1A5ZDdLSjhOa3AyaU1OaUpBclRCQzlzaUZmbHdWOElZNmlFQXd0RXJkY2g4dnluYmc4STVhSHZveW1CdFRPUU4vUjJOR3pPazQyaVp3Zll3TE1yMXc3bTZFQVkzcDNDL29LR05jMVB6OFJ6RnIweWs1NWxXNlFEU0hiS2JOeXFtODRPbTNsWFdKUmJqVjJnRzhRckl6MnU4RGE3akJQN05lMlpmMmhtSWR1RzQzRjVYNXRzS1R2RFR2TDBuOGxNYXQyNVh5aFFZa1A3OEhqQ1VLVENEVzJ5ZjVialZQcWNDdDlwdFlsT1BkTU1EWHVMWjhYbW0rMVhER0JOY3hVZ1o3MWZLTkRLUVlJREcyQlNZcWd6TS9oMHhKR3JDS1hkMnFMY3BWQzZOUU1vc3BadnF5dnVkdFI2N3hvUUxWL2ZYTjdsd3ZxUDZ0K1dpN3h0RGtic3JSWEl0NFJvWkpvVlFwUlJXUHBqdk5lVVd2YS9QODVQSEdhY1VJUWc0cUtSVFRCMlk3UHNVYnN6S2g4S05HejR1OW82bXVsMm9kSytVZldLeTh0cjA1YTdacHdoZWJoZ2xSNXdScHVzQmEyc0hiVUF2TVNJSFBLS3daNlJQMGJhZ1pPTE5hYWZNdWdVaUVxMElVN2RJY2RqQ1d2allkUXhGempSVy9tejVjcFo3NHdxS0dlZHpLaVZQM1VxNUVhUm8xYjg3WXExY1JqZUxZeGJHQ0ZwMjQ1VXlEOFhKUElZV0l2TDBabHdFS2RYb1c2azRMajFJTTU0N0dNaEtHSGRGb1JlWi9YbGsrS1lqbFJ2b0xQTU56TGlQeTQwRUxVQ3MrZk9jdjFKQVREeXVhNk0vQmZtWU5ZMGkxM28zSnZzVVFTcUgrMlFJNElDa0xqdk1NT2VRRHdieG1zd1czWVQzeDN0ZExyanZXOXJ6WldhRHR5dEZUaTFvOVN6cVdseTAxWlhCNXBQSExUV2xCelhIcm5ZWFFRbmhhbEFEdkVlV0N1SWFuN3lLNXl5QkNEN040VVlzZE5xRFNEd2JtK09ldGFxbGJ2WTVzTUtXMFg2bFRxRmtoWEE5ZkhLd3QzTzI0TjdsUkpyajBZd3ZwU2trZHJoR0RXbWhJMGZrdTZXVkx5UXAzTTlTY3UyaEZSTmI4QjB2ZWtoenI0MnhVdVpycUhuZVFVdHpNdDFCaVZoK00zMzN1SmlpTll2OEtCRW5TUTZqcHJkaGNodm4yaWhrR21yci9DUmdDazg3VytrQm9xR3lpUGJ1UTBmcDljcHhoTnhyVVhyOHlEdW5HSVBBQy8wUFNtVm9VZnJFNjlHeVozbmJsVC9jV1pONTEvVEgrMG9mZk83SkFsQ3o2Mm5DVWMvakJ1NnBBU1c5SUtjV1AzcTZ6VDFwVkY4cmR2eFJVNmZkRWo4YW5wejFhamtIWm5EblBQSkl3eVplZWRGcmVuZnlmam1zRmJHZ3E3ZnhtZHBhTVMrVGRvb3lUZ3dlVzA3VXZDOWIyNWNNMktFczQ3ZTRIVmQ0WlRUMXVvUXhQOFcwN3BWd0lQd1kwUjJ4QnBDVkxQSlR6bEtsVUZJR2dhNE13TDB5N0JuQkhaVGFNd3RLWjM4QUxFRSszS2x5VjcrV1V3MEt1Q1h4VGtKTmVaUDBvSVpwK0pCdTVwVytsaWdhQWR0RXFudzluRXJYMWZkM1JJQkJ6WHFSVzQzZGNjOFMzTEhoVzVIaHl3dmtYZk5HM2hKSEtnYU5OYlhoQjIzWkYydm0zb3NUS2RPVkx0emZGRDVEbnZDUGQrV2VUb2ltTWFIeEZNUFk5TWVweGk2ZEtmRTAwUHd4NTcvTHZyUXpmYVR4ak8ySkJHSG5HbVBpdWVYRitqZ2x6KzNMdnVhRHl4ay8ybWcrQUlad1IrUWtsajFMWDNhMXlRYjJtMXUxOFBjOHQxQ0pOWFl3MlhHUVcxUTVyUit4MmpmWUlpSmFQaThkTEVYREhsOEt2K3RLVUt2U2tCSGVYdEFibC9OMlJHZkZPT1g3YjdmVUZXa2dlc0NhQldqT3ZxN0lNVlpvek9yKytTMTdldklaOW9ybC9HZUZvN3h2U3g0M0JhWXdQT2lxdERPRHpWdWFSaTExR3Jmd2xGeVgrYWdMNDh6aUI1bW1XQ2hTYWk4Z0hpS0ZNREo5ZVNQeTAxTnRJOXB5MHo3R2pqbVJQWWgzK3RIb0RkYVZqa2FZdmFhSE8xOExqU3ZURm05ckh2MG1IdW1qL2RTalFGTitrSyt0OEhpMTh0UkpMclBsVDBTdXZRQ3VUMkNsenNIOTBUbHhMT1ZsWStja2lta1JIaTBMY21JS1Q2NGxRUG0ydjZud1h2NHVsWHdRUXhoSXJBeDVaVzY1c2psc05IYlloVG9QaG1zYmYxbFJWdjl6eXJTVDZsdXIxWDZaVEYzRHR3QmtaNXE2aVVWZWVoUS9oc1BUVG5IYTJRNThyR1pDa3BRSEl1L203SDl0c0wyOXdRNEFZZnNFeE9qMzF2Q0hmUU5RemlWKzZxN1lPVEQ3ODQ4R08raWEvaEE1UmdyN2FGa0VkcUZvOWpSQjNodkNjR0FnVlJCOTd4bnNzSXVUQmtZZXJTWmoxUUU3TVc0bVhLWXJnNjVHT1dhS1lKVW5INUNLSVR4Rm1nRFhpVkYrdFNEcXk0S295eVRSZ0JvdkoyMFVJSVZxL0ZSSWdMM1lWSnhRbXZKMDBJZ1JiUFR2c0pIZWhOdVdGbzhJQnYzNURxMVp4ZjhTMDJRcFgrKzltOW9ZWXE2YTgrN2U5RUZxQ2F2U2NWT1lINWNBbWdYWW1ZaFZ5VThaMXpQWnBWTTFSL1lPSEh2R2M5RFdRdzRVZW15Q00xRVZINnFPbmFhSk10clAxdGZwTFkvR1I2eW1ETERzblJWc0wvVEFTaGtjSUp4MTlUYUhiV0JtSmNuVnpJdzZURThrcFpRQjR4dmhLWUoydWVpSmpyZ2VwYmVMeTczb3RTWGoxTmQ0SEpmeWI2a0VuOFNDK3lwTUlkdE16SWswUUVFY0hqbGlNYXN0MjVKZ1hCbHNtL0ZjQU5jMVJhSzVoZDJkWUtkV3haSHpVbGFScDBjZGMzWmc3K0p6bVJSUWhrUGU1OXdJQS9EU0tPNHgyNG9RY3oyeXdWTDJIaDNwUGU0TWVYazJUb1BmSDljSjg4allaWTAvaTIxQVQyYUw3bzJZY1VWMEhjL0JUSXcrQjB4LzNFVmVTbUVJa1QweVBLNXJaSG5tRS9MYVkrUVlRM3RDaTFhc3pPVVpNak9lYzQzSmZJY3ltYUM4VTRhc3R1QUNrM2pxVm9yVzFWUVJaVmpSRWNXWmN4S3U5dzM3Yi9RaWU3cDQvdjNSL0RMTHdmRG5zYVZJZEZSNXF5a3lJdHFhelpPaGZmT2h6ajlNMEx4YllDYmppUGRiU05CUU4rZTliakk3aldjZkNjN01WK3JvUlU0MzJvbFdSRU9SelVYUnkvZmdwbCtPVDdLdUJqUGZYUnNmUStkeFJOdG9Bd0hyR0lPSnB0NDVvcTlGaGlBZlptekwvQmFEY01YdXkrd1dPS1l3aUF4ZmdzTGNtZE9lZTJ5alBwZDlndkMrcnZkYjY5S3htZHM2dk44RGxqQkdXVzlJYnhhT1pLVWNnZUgwNStIWXBoM0hTdml2Mk90MDFjOTlBWnczWDBQaGM0czkrL1NldmNqekhPbGJPMGhPdXo4UFNGZHJkV1hRdWhWaVRiN3BENU5GTU44WkpLbXFzUjJGeWdxM01YSWhHek1ET1drRWkzMFNLS1hjaVMvYXR0RXh0UDk1TGpXa3c1UUpXMitoS20wcGNwdXJxeEtvT3VtS3c2aUNnNjd0YnFRaUtES2ozQXIwL0lvRUNjbzFWZ1RlVDVtWWxPbE5KZVBkbENZU2R1azEzVDNQdXJ1ZWRSdlI3dEI3WWV4cHlwNndkU29nMVJiZ1BPN215alFWc1dXZ1hWZUNqN2hmcUl2N2M5ZmlSMkh1RWpIOTRRNEhXZWNESEZBZDk2QnBqNEtvcXR6VlVRQm8zbHY1MDRFdUVEZVJENUJJMWxWbzVtOWFrNjJPekFQU1RkZm9SZ2VVWUZpZCt3YWFpQ2hSQlpSSkxpakFoRnhtWlZDdENBNVdBMVlIWXRvaGQ0NFpiQnh4TTh4TXdYVU5UNlRuaUdoS0V1UllJMGwwZWJKdmJUNEhrMzFQNElZVG9ISzdRVmZuQjB1UlVjQzZOY203c0FzZ215YzZLc0tGWWJlT0E5aU5qK05GeUgyUGdyblZHQmkwVTJZK3BMOXByQ2tJZDJOUmtBOUdMUTRrOHR6T1VxVzlwVW9GRGIvTTlWYllTclI0aERiZ3ZhYk1NMDJWY2pmZkhJbCtYb3hPaTdJVy9zR09NMFFMMmQ3NVZqNDVLMTFXWlRoaUNWS3pMN2tHcHYyNnk2cFVyUmFEYXBKVjdxTHc1d09WcDBJZzhoN0hDb3Y1V21pL05IYllMY2E4cjZrQ1NJMS9BZDlDTHJ3amFrTy94Ty9uWFJWM2VVQzN4VjAyT3VZS2dUd2U3dEVMKy84Sm9TTnFyLzVpK1ZidW5Ud0YydnA0Z3VjSldaakx0WUkzbDI3SHdtWUc1Z3VUUVNwOGdBNy9sTzVYWXU4akh3ZnRsc1h5YmFsbEJ0dXR5S1U4T1ZGQ3JtbHBvU21yeXZ1V1pEYmt0cVBtVzNsL1hNNk1hc2xkdEx6Q2J2ZUdPa2g5aXc1a0FIUVk0cTNJRHlKRS8vdjZ1b21mb3g3YUVpcHdyTWxwV1lBNldUWEVOZlIwWDE1YjExcWtLVSticFMvN2NOMHRxbk5jckltV1dZdDkrM3o3eDlUTXJhR2JQMFhKcEROaGNQdWxMeE1FazBtZnhBRlRSelorZWlDTUhCQkducERZSTNJVVdxb1VhaVRXWXlpbFU1QTZkZUxWSFdsNUJqZUtNeW5FWjlHLzlkQ0crWlZZVTZWL2xLV04rL3ZUNmtzN1haSFd4L282MmthZDdneWhFUGk3Qm54UXRwR1VHZXhUREcxME9rWlRacGcxN1ZjVW4wRTJvVmkzSFpFRDFSRGtEQ3A1OWUvd21tbWtFU3ZaMTZzOFJpdzhBZE1iMEhaOExZWTVXT1IrOHRtRzdtOVRVWnhtS3JMRmE0eDU2cTJVVzN6U1NCaG11aHE1U0pueUJ0dFBrMXVTQUVNbnZqejF6TDRFVElCT0c3MHM0ZVU3L0RabUFCVXVIQTh0aGVZQUhNdStxcHcyeW9wWVdTSUs0NzIrdERLakwrL05RK2dvZmF5Z21kNUxHVm5QSXZFR3FLVGk4YUNDUEU3cXpMQjhYL01SNUV6YTh1VnNoYktxRTV6SnpIUDlsU3F0OVRFU0pBMUdObHNnQmp3eC9XSFBuTUR2WWs4RVpVd2xWMnpSdXRnS0RjZmlwTUM3NGhTWDJjdS8xWURwVDVFU2lSWDdQVlM0dWl2V3RkckhUVnh6d2gzeWRaZ1VINEY5VklNQmM0dUt6M2g0Ym9qUHhPTEVjaTFoSHVKK3VraXhrL3JUbmFWeXFKK2ptY0s5OWpYai9JTVczbGFORWIxcURxSTNQYmJmdVU4b1dha2xMS2c5RFRUMUxpWTh0UmhuaGhRRWFhM3o2Q1FETkNLZzRrbjhzekllSytNKzQ5T3A1R1RIZ3ZNaEx6TDYxZ0VwN3RrQThublBFT1JOSlc4b3ovK2grQTNLRWZLNE5WUjRESS9ybVR6bmFnSE9XTVlueUhBZWtLN2VRaDUzSUVaQ2VtVGZRUkh2NW51NVREaEFSZnNZTHBSSlo5SU92cHZ4WE5uSGhNVE1XM0hFQXVoMGFRVWZuVmljY0RrY2ljRW5RMFcyZXVMS3I4SUk3ajhGWTByeGhiVGM2bVBNVnY1NFBVUCtTbmRuK3VBdE9XV1U2Z2Yza0JzV2hlUGxlaDViNmh3cWZDaVA0UTRaN1NEVjlpLzJ6Wkw4am1iZUd6cWx3ZWZacUtXaGRJdmxGVHFWUkNzbEdIZEhMK0hubE1KU25mK3NkWjdTa0ErZ0lSK0JWVjlDZTR2b3JTWXJmeGhNeDYrVEt5MjVZUzg4WGRvNDBmWE5lMkZCUXdrWkRHMXlodkF2WWI0elVUd2JuUXBJZFdYWXpsK3dZb3dOaXpIRjU3SlNJVzd5bXB4ZjdORkpPRVF2QWptaEl4OHp5RjRuOTFHdXozSUsxeDRadnZuL3EvMzVJYlNDOFRKdU5UZ24wR2lVc2NFd0tYV0NxdjZHblMzdHlqOHFYUEZtYSs4OGUyKzNodnkrSTBWMlN0cytpOUhiejR0S3lzWHB3L0IzUHl3c1JSK2dUWStuZHBhSGJJMzZnZWtmRTBiNksxbDhRZzV6SnRSaHpoZWg4cFQvVDdEOWtXZjJ3UUhhcVo4UWZKd0VxU3FLaFEvaEJWVTBKNnJDT3lwMFZNc1J1YVBJSlhsWHFNTDRVRmZjNXFNcEQyZlRPRnY0NHRma1FDRlY2TUU2NU1VTWlNcVRZVG93SFYyVkRwcnk1SmVxMHRMQnZta080eENQUXJza3JBdjdtZTZNL2wwRko2R3BvU25TQVIxR21jeTdCbVRuMEtSaUUyQjRsemNrZG5HY0hxQXEweGFPYkF2TEZ2Q1JxcWFlMmhhcSt2MnNzOU5CYXNlZHF5OGRQUWpDUkUrOE1QaTh0Uis5cDd6VXkzbWM2QnM5c2Jmblp1aDN6anIwS1FyNDNkYitNN1hqcEhQMXFJUFkvbnJXd2JWWjVubFZGOWpHM05wNlluZXVrbTFxbnpWTFBlR1BrbTBJZ0wzTlM4MlFqenVkc3c2cHFEUENCWFhJcDJWRmw2K1l6WDIwZ1kybWp5b0VkYTQ2NklIZE9ldllNYW9qWlFlNkFXd0xUK1ByV1FkWG1lSHpXamVWK2piNFhlZXNzN1VkTDA2MkdaN0oxZ2EySHR0enFtbXRBRTd2dk5zcCtwWno2QlpQTUtqcFdqWDRlWkdxUVVQN1l0Y3o3RVR2ZDg0Nkd5K3dpdnBTbmJPT2IvdUd2U1ZkRitDYTZZWU5PbGVkU2lmVVV1SXczWnAyTVdnTVlacy9NdE00Q1gwMGR5aEpKQ0pJNk8zTGR4aXZHeTdFc3JaMkhHUFk2R25pZnRZVHQzUFZLZXN1SVlUaGJRaGhERCs0bDdaVllFZmN1ZnJ0OTdQT05nVDE2bCt4cTIrcGhuQlY2RW5uNjllelRteTZ0bzhFRzNMZWlSdVRuWWVhMG5QRmRlaUl2dHUxSnFPM3MyeUluUEl6ZGI3V0JUbFpMUVk3MHpkMzJtVHFhc0ZkY3Z2UjNCWGZaV0tNZEtsQUdwakMwb09NTEhkcWloN0srZk5XaXBTZmtuV05NWmVoUEk5QVFqNnFUeDZIVHpFdmNGdTZzZ1N5QlltdlF2U28wM2Nra2FueXJBamdpREZPdkdzSVZtL0dqendrTkpaWVAwTlZHNHJjNTMxK0JnTjl2MUk1ZCtXREdNNGJ6bk9HMWpGSWpiN2trb0FYT1ZtRzJwZCtRdFJQUlQvMzFIeHRreWxpbnBZQTREemZpcE9ZT0VQek9Edjk3Q1JNOFh0L3ZNbHplbGZLMDUzcG96d0dkSmdKN3FmbWoyT1RYY2FsUTNsYUJuVGhXT1BZSzZ0cG9IVlExUnJRMzdnQ0E0SXpybHhTQ1E0dWNKc2pnY044M1dRdGpYMS9WM0YwbHhWRzBEdDY3V1pmeW5SbEVPQjVjSzZGYk5sTDlFNzEzTkNhU0h2ejhCN2lyYW1PYjdjMzkrODNZdENOcS8zbnVSZ0l4aDdLZlY2SWIxSGU5d1RxMWliYVk2akRvOHBPSG5wblR5ZjdCT3J3cytWMExIWEJKL0Y2UGw0Q2FTcHR3TWM3V1JxamQ0dXU5MGl2bFNlQldGdzk2SFhyQVhHaWpwLzY2aUlPWjczaWQzVGozVFhHd0JXSlhyY2VKZXVtcE04bWpOcjMrSFg5czllSnZSNGxuK1J1cUdROWQ2YUcrOWs5c096REtKNnZ4MFBxZmZRNWExdVRqTTdiVkN1WFlIeTJzeWs2WFk5NTFUZ3ovVEdoVzlEVmxGNnpUVER2bWlnZ2lQQjB2MUlsbEdPUDNvR0JzVnIwM3Q3eTNZRzZjSTJaa3MrcjkrNlczN08zYW85NnY3bVk4bE02b0pQN3RvWXpFbFJzOENZNGx5SkFNcUxodDhQMi9KMVhmUHM2SGtuR28vTGMxNkdqWkZNcXR4MnRGOXR5Q01jSzJ4UHZtUThWeS9GQld5SUY4WFYwU2xjMGV4VzhMOE1iWWJqVzFTZE1yOW5tR1hyRmN6dEpPMzR2TWpaUHdQQXR5Sy9laWgvSFF3cW1pSzhXL3VTamM1M1d2Nm5sdmY5ay9IOEpUcFd5N1hYeTRWbWVTOGQ4V3Q0L2o3ZmZLSWNJclIrVmgzVGY3czdzMzMwbkhoQWFJK2ZVWG80TEJBWk5JLzhvVHRUNFdRNmZuaVlBWVBoemNHcnNXdUMzOG5lRFQvYm51eHFQZVJsT1lCeDNOVUdLa0I3amorTmxmUitJRWQrQXhYUDRoUHVPelA2OEIvV2VueUxIOFJqNWVjSlhqaUc5eC9LNngwdExhM3J2Y1I4bGVicGNMTFhwWFhlOGxMQXNUNDZOQ1hrdFNxSlN4bVhWTVA1NytFTTNMV1ZNMUpBM3JiZ0lkYTNOUEY0cElIbUcveWE2TXJqVmxFR0FkWkRSVXp0dUVuOXA5d2YyR1VBRG5NdHBtb2FOYXdaVGw4Z25ISlRQVHNQUFVFQjZMOGlwMXBkQ09KOWJ0ZGNLRnhTM1VxZGcxWmZrNVFiOENIMmh1ZFo2UXNXa2tueFdseVBBWk4vL2QvSlVLTU5SaFJaM2FnUVMxTjFkNDVWNGZET09rVnk3NlNXaG9jNnRtelo5OHFXMEdyd0tycVNLbXJTOGI4NDVndXZSVUJVeUloZDhrRmhLRjQ3SDNsTDk1bkszeE45cHN6cmJUOWZobXZ4VTlQTjRRbU50bnNFT29kNldpa0d2cVN1MCt2UC9lbnVTNUdMRWhGKzZsdkJLL2ZJbGVsL0Raa29LUGV0bUhDY0ZIMVhqL2V6ajZ1bFJwdDYzMjRZdmdQbEozRG1Xb0VyMlZFNHhEbktHdUNHeElReWp6MmJBaFN2bDBsUFZZazc0a050ZmJ6K1VzVnRBdzJlNnIrT0JUYmR0OE5ucHptQ2ZBRnhUbWVSWXJxMWVkT1UvWWllcDQ1Nm16cnN2V0dmWjlyWHJiUGNWL1h4ZGdjcEhxOUlXUFhlU1lNZUw5UHBmcXhNMmZYWFZPQ2RhRThuZHl2MUVlWEp0M0Y2NWFHcFYrajh0eThycWFhZmxPREFDT1NGN3Y3YlVlZGRndTlpZlYxWktpeHVKNmFDdVowekxDbUkvUys5dWxkVXY2YmZDVndjNHdmYTJ5WHY4WWQvQVZlVVFYQ0N2Ti9yVEEvRVJZTnNtdUtWNTBmZk4vYVc2VG8zKzdDV1dZUVd2S2Zldlo3TEYvQU9TSTNOa3ZzL0xzNSt1SDFLeW92WHZTVjBPVmVubmxUTFFudlc2MjFrUC85dTBINllvVVBhZCtyMVg1aHI5MVRLNjVWRE5hOWR5eXRkUzg5bi81Ynd6YU10dDNkZHlWRi9MSHh0QjRlL2FzNWxmeUtNL24vUGpWZ0s1TC9GNVRKb3lWR09mZGl0LzNOem5ZZy93OTQ5M0VhN29mdFo1OUVEMXFncjA0S0oyaWNxNWExSTVIbUpHQ3J2bm9TQmg2T2VYUmN6eTFPYU12dUJnajR2bmpuR2JhZi9Xd1dleUtuSGxWTHkrZGd4QmRsSE9RamJhaWtJUHBkRnA2SktId1VBVTVxR3VQRzBxc2ZqRjVRM3YzVHIzbFZSYVhQaXdMQXZENVNuaEIxRndkNFp3NStEek1udkhaTitqb3FmMmdndFhxZ1p3SWNkYzVlVG9zTlpnNW5HY05aRlFBV0REZis4WWZTblVWTEdFQXltaWlrSkVHUmRaL09XTm1IRUhXNzNkVlZOOTMvOHBUcXlkaGRZQ1RZVDN4WVVUaGpCY0l4V2dYSU5yNE9LVGJuM2RxSkE0ai9NZ1p0VlUydDFOSmpwMnh0WERjczduQlJScmhmcU8xUXhsdk1Ib0xPOGhYQ0RaUVBUSys3L0pobmdOUmRvODkwNFU1cTRwakQxZGVZb3dPWTJHMEp5QkpvekduLzUreGlic3FUNktBdDFvVGxPd1V1NlErcEZmakNLQ0xrVGgvVXFWUXBFWHQ3UCtmR0Jtd3p6ZGY2ZjNWenRySXFmYTRnUU1qdllid2oxRHBhRkVvWWRUa05GNVVKVFNqMnROVFBEWlBSMFgzczYwUlpIbXVjbVAwbHYrY0tzdE9GS2Y1RGJsOGVVY2p1akZPN3hmS0dmRkV5ZHhvNjZpK0xGTHdoUGp6WkcxNG9zNHN2RFU5NFU1U1VJWUxsRXJlNllnRmMvejlGNFNzdXhwd250UFhYQkRlcjQ0RDJWWU9ScnhROGV1cnhIRFpvZnFpTENvYVBQdXh2c2VmRWJQeVI0dEcrdEQrOUhQajdHLy8vTzdjQk9Kb0p4L1lEcWcwK2d3ZXlYSHRKMHc4YVBtR1pxRHBrcGRLR053YmJSUmFncmpEREpLYU91WTJZQjZYMVRvVDBUKy9aL2llTDdWMVpHakt3TjJwVHhGV3M1Z0R5R3E0YUNwMDh6b2k0NHV5QkJwKzBZZjFhdzZXTUp3THdveXE2blRnWmdmUXVXcjFmbnJsV254V1JQNnZBNGNtOXRyeWwzcis3eG0yU3lnS3ZBR3QxUTEyMnFkVE93WHdldW44amZwWkQvU2xpcmtNcGtDalpVdjd4V1VWM29pWnRtVXgza2lVNk1JVUY3Y2FESUhGai9hbUd3U21STU9hT1VjUFh6akM2NFJvS3UzK0JDc2NPMUkxNE43VVNDNkYrL0dSdDhDcGo5M1RYWUpCVjBYNytjZXdpclFWZWxBcXZHSHRzcUZtakk0ekhndU5USnVZL1NsdzAydE9qVlZHQ2pBaDUzbHRGekRpTDNOZnNBNmhHR0tmSU5Rc0NtWHpueE5DdXY0NHpXZSs5RTVvVU9DcE44TmRlajh5TTBaVktFY2Z1Uk14KzhSRHBub2NLZDAwRm13TnlGekpldUQraVYxR3dVcENqVHVZa1VFSmQyUjJ6enVISm5jL2xEUnJ5bzFXVW1OUGFvb1ZldThqOFhadjMvdVpUNUlKY212RmJZbjk1U3FzSjZ2SWRUUVBGeDBHOVVNNmE4Y1dNRjlvODlrNGZxeFVYdEJyZFpiTkdwek8xR05makhhNk1MNFVObHZkSTRQMTZ3dDYrcm1SY1VHbGNPcE03OTJ1SjRhVjFkV21OWjROMXlwODVtbWJwd1pkZWkyWlBwZ1p3QXBndjFZd2pneDBlSHVrL3NHKzZOem9ad2J3WUl3SnZDa0QxMlBQQU1WTm5nNkhJUFZsS3BWMmxiczRHYkI0ZHVmWGxJVXE1RWJYMGtBSmo3dG5tdStyT1pPVXZLQlhubm9sOVFud1ltZStkbERtbWZVNVE2aXVmendOYW9iWEJicXFpamFyc1ZEeFJnZDRvOTFWVVBLZWlsenJBUGtsMll0c1JVcTNvYkhBWHZDb2JPYUZzOWRFMkZPS2Q5VmhicFFMb1R4eHVoelhjZ0w4RnlxY3Eyc3BZbjVIc1NCRlpKamc0M0l1MXROQlFmNi9ON05TL25aa1lUdUY5MnM0YmNjMHIxN1ViTDZwcFNQN1FmTGk2VGxDazYyeFVMcXQwVmhuazZ2WFdzcE1FRVhwQ0JuSVZwdWZvRjI2OGxEOWlYZGxyZmp2Uld2U2Q5TzJDaDBRaDJFWHh2c0lOV1VlYmM4QUY2ZUsyMnVld0JXZlNrcWkzVncrVm5lcnE3TVhYTERGcTVaV3Q0NFFPbGdnMlo3ajRaL2U4TDBEOE9SdktaclVROFhHeTNIaXcrZ016dkZIR1pLd2o1M3VJSGU4N2I2U0xWNlovbHRHelNNbW9WUEZpUHZ2ai9kNjhJNExlcm8xbTRZeWcrNW55eWV3WmE1cWZUTlFYbmZMYmVRSFV4QlhtT1lWUGEvaGQ5VjExM2N1RmJPdHdkMUppT1FvaFU3cHZHdGNWdUloVzR3a3JzVnVIazV2ZFpsUkxQZitxMEU5RGttdmI5Q0JTQnNsWU43dDdYUTJxZ2JrU1lKVlhkMDVOMTYwM0svRVArMklrdHdkNVo2aDg4eXdqWDN0TWhrQVRhQUpwdjR0SU9IU3pYSXl6MTBDOTFCRkFEVTUzMGQ4a3dCdk5WVXNiZ05nOUNucnlzbW5CYzZVd3h4UlBiQlFjOHZLWUJyRXNCR0UrVDBzZlcycHE0enkwTG5ibEVwd0hTUDh0RDZhRDZvMEpMUmw1RWViaEI3UVBQSGtURzVKVGMwVm9xcUhJeUtIS3A5WHpsa1lRRlVHOTkvRDNYaHlCQ2tURk5xdDMzd0VpNVc2cUhhMWcwWkF2ZFM5NGVSNFkyOEdTKzIza0pZazB1eHlFdE4zUXdWWFcyOS9RVHk2MElubWtLOXRzTGJhVGxSMkcrUWp0Ym84QXlsbjRrK2RzTGRGenBPZ2RNVittZ3A5SlRQUFdyZzdvazYveFU2Q0hBTmNXTG50dGVEKzQ0Q1pBc0YxWHRPVDlaL3JOemVWdVdkK1FVWHRYcm5LSThGOFZhL1ZzQ29LaytSZzYrMjNvT1JqY0wyK3VuNXpTcFVvUmRvc3hWRmZFUm5Lb3p4clZuZDNEZS9ieFRST1ZFd0Jzdmw5dHA1Nkl4Z3ZrK0VqbDlZUk9hdVVXanN1RHlzRjBLcDNWbXdyeFdJeWV2M2tYYXRmVXlhY1lKR1B5OHNOQ05Pa3VZQnc4WGVPWDJvckhJYldxcXJFUDl1cXdmSzVKTDI4b0kxSml2SDZDYmh2b2dQVloydXNWL2dYQk9HMVhzVjZnVjVwR0M2TSs1RE9uK0l4QjBsQWRVMEgrZkZoR3AyaHpEZW01UGJYYldvREQzV3oxbDd2VmdRaFc4Ti90aFNmS2lxQzdiUlMwdFJuNXIrY1BJR3RwYmJNNnUzUDFIMFdybHRUQ2h1SUtMcStWZjhGQ1cvUk9jWUt2Y203Q3gyZ0c4dnFzU3BSMTZlbTFYMzFSQy9HYmtoQ3U2Zk5EV3prWWR1cXZaR201dkZLRVI0ZlExbDF6UlpvYm9uMkk4dzVmTTU0Q0xIbUFiTCtYL0c5UjNXSzlpV2VuNHo0YUlWRytlMjlFYmtVZndRM0N4SW5pYWVmeEduUm5LRHVsVnp4UTRUaURQWS8xRGxhKzIraUx6WStHQUh4Nk51SUd2WE56M3VIZkdock8xRnd5YnByOVJwQ25XVlQ0MGIxdEdkT2FrQjlUNlM4MUR4TDdYanhvZW1ZNWdjbHp2aUdYNy9KN0x3MGVrRTZTQmVGM2RuQldiR0xhbTcvYUFHRktNTUVVSGUxTXBKeFNoRU1TNjl1YmdhSzRlMDRwbmZvSWhVdko3dUxNSEJOeTRvZ3dNdUxVZkNaYVRjdHVhRFdGdlVQY1pGcFp0V0wzWmVOcXpsbnI3OEhWMEdjYjFTdVlPbFBOVzlkOFVkbWJYK1c3UWk0dW5KcVI3ZlBMTFJsWG0zZGlNU0RtLzJKZGVhb0JEUFJpdTB4dkhHVUVBS3FRNVhYcDRlNlB1cnNhYnBvbHVSY3FsMTM3ZFM1TW1xbEI4bnBSR0psb2Z2ZlJ4M1JkN2Q2SXJwaVBqYUxhOUMyYVR5MWF6bVpjS2NZb051Z2NJbEhNbTh2WkZua0xGRkwrY1VselhQSCtxejRRMFQ2N2QvWUM4aWhoVS9sVTBXbDRha3FCWlhZRUdsTkVtR2RDWkdJai9BV1JTTi9rdXYvVlRBWmN0eVRsTGVhN3M4U3VYRSs0bTRSN21QcGlQNjFlUGkrSGFzdkdJWTNqdFV6ck1WaG5YdjZzaVpUdkE5OVlnajk4VzhWTHkzVXFSRVZ5NjljZzZiOGwxZWRjcnJ1WnJRaXd4UEpQM0loNXRGclh4bm1XRlVmSzhwVW1UeDVUZFllNVl6d3g5bjBHcEc3NFZoaHU4bkxyT1FtcEdMcGxUQis1aGJFcmZGK2xxOHdXM3dybmliODl1aGNoaUl2SXZ2K3FQR0xQYVdkMTF6Z3ZjeDUvNGxOeTV4clJVMytiTEtocVVNSW5PeGFlQ3Ixb0pqVlkvdUpVVlRCUjYzWFI5UnJLc0t6d1lYajAyYWQyRytVcEVtOSt5cU5SSjJnbWVsSnlNTGxJZXk0dFd2ZXJ3eDN5ZlNzN3dtQWZNNTdMMGtaWVJieSs1V3h5dzk3RldyNTRVMFdpMkxnYThJb2N1VmxwcC9aWjA5WVBvVzBIaEUxMWpqYUlGdERvL25jYmZVbkhSV0hzejQwWVpZSWhRc3F4NzlTalpxMEE3TE5wNVp1Zk95WEVkK1hRY3dzVWNvSU5kZ29FcGdVRE1WZVFsN2pCU0k3MUorZFVpRlY1UnR5VFVkS0lRT2ZNMlhNMVNGcnJ6dmQyZlVOSlJwLzlhcHBxRHNIYk12cjNWMFE4RElxNVZ4aUpwWG9WUzEzM1orUU1Ocy9sbnp5a2dhdWVGd2N5ckNJZktOTzRLeHpLSy9LYStlUWZPZE5jYkZmSzROWCtxNFdmQXY0dTNRR2xHelVnK2hlSlYzNHgyTG5yVzFyMVJ2eExjdENVOG9vaVFHU2E2akRFdFBJSlJMUFNnL2hMYXFtQVR1VkpWTk9scEIzM2xhOERnS3I2bWJJc21wQVNvcVdTc2RMRFpnQ0xYMFBIcFk5dFBRRnoxS3ZrUW5lV2lEUjFjamY5VXFBVFJ1dEZoaHpvY1diUnJYSERtdVRJOExkMThYS3JlaVlPMDBGU2w2VUlFSjlOd1VSTFhoaWZ0S2VBSXJITFk2R0d3UGlFSnBPbFpENDF6UDhPWERpaDN2TlFXVjFndDFaUjZLWThEZEwxRjllWExKZmxWcGhreEdWd2F0RzRKS1lnYXhjK1FPSnNJMFNxWlpFd3lOL2s0eXpqd2NYbDRJdkprRjVXL0UwSWd3S092Z0pNQ0dHOTRJTlJIR2hVdmNOWVVGWWdUb2ZnSG55QjFBRzNNeWhTYjBKV1k0K0E2ZFJxZzRvRjNvMDUzUmx3N1daT3FhZkxVdTlqTHZpeGQzcFRIQmRZMGVjQTFsMzBoUm9keWNhTTQ1SXRiclJMVWJJSGlkT2p1QWlueGhwRDN6YmYydUszd1BjUDA2em85Vk9OZm4zYnkrRTRjL1dxN25KRFhnQzFPNUplV284UTBVL0liYWNqSDNzVlNmMW51NXlyS2hyYlczMmxOL3dzYmRBczkrVnd0VnRZUWxTWWl2dUlJTk1yY0tBeFE5cnBXcDF1aHNiL3F5cjZzT1pJVDU3eGJ6UDlwb0toY2JmWkFnbHpVWnYxUzQ2bWtRVlRjZVhJZlNhMUc4anFaUk5MLy9EOEc5aVVzRWo3RmlORVdPQ0hJSmZyNFhIdjI4Qlk4KzRkSU4rSzZDcXJLRzhnejlJcVdteGIxWFV5RHlNR0FSSm1qam5YbFlqMXF2VjFjaUM1N2xVZnlyaE1QZVlDWHVSK0ZnYWZ4akFZMk9OZVh6OTJyekpMeCs1bTNRTVJoeTFNcVpUdkxmend0WVhCZ3IwQU16cTFVQUZET3V1RFFiWlgyalFJSjFFSVZoMzhpREF2NThJRjdQRjlMa05zWHZjY0ZWZzl5eXB1UEFUR3p3bzJTbW9rQkUrWjB3M3B2Q1UwUWtOVEFXbHdWSHhza0ZqUXJ3eGJjbkEwVGVzZHRLTUJkZTlUZk4yOWJKdUJnNnZ4YzF5VkF0cTJQbHk5cUxnbEhsdjBMVHU3cTQ2TEh2enJ2bjNmUGVWZi85Mjk3Z3dvUXQ0ODV6QmI3TTdQeWcyMEd5VGYxekw3elk5WFFRdVhxdjAxSzhxNjA5cWVIVlhudkxUWklvdnJxNHdPWGE3Q2ZkajRCOUhtNGRWQ3JMMXdQdkVhMnc4K2JObTRmZ2Y1Z0ZLdmwxeGVCS1owWVlKbkd5MWFPTEl4ZkhQUVRsY3E2WVhlOGgySGlCZGNVVXBia2VBdDlPZEloblZ3OEJ3OEFGWFRFUFpUR3ZodzU4WE5hWGkxRXpobkZ0NEovSDdrVmVsNHljYXJoaU5yWWQ0U2I2MWdsTjZ4eitFMjNETlFSRm5BWG1tekRDSFRHZnQybGdmMENGeWM1d3ZUZjh4MFB3cll2OUg5SVVvOHliL0MwRFFpZG12SUJKUWthR0RSZzlaaExYaTVsRnBUcmRHYU9ET0lTdHRyWWY3bXpHMlVLc1lQVEh4TjR5ZXNDa2dSZkVpUTdBK1RIQVZqdHNoVzRKVy9JSWJjUi9BZFQxTkFsOU9PM3FJdTdEalIxY01kKzVOZTNnNHRGRzNlclJhVWk5cVIyZU9RMjVvcGZ5cE0wVjgyOE1udjloN2wyYnZHREN4M1o4T1dNZXd5M0dsSC9FekRZTWszSzBjMmJFQUZ1M3ZNQmgvcGZ4OWNSMDdaalJnNHd4WFE5WVZFTThZRDVzV1RXUDBRT0xpVzF6YXljeFl3ZU9GOWd4NDRiQVl1REV6eGlJZ2E2ZE1hNitzNWtnWkN5MFNVekIvTEp6WnBRa3V1bkNsMkhpMnR0OFBZbXJKNHh1V1RIakplZjV3SEVXWHhTVGlpLyt4ZXpERkZnWTAzVUF3ajBEUW5NRGw0UG5wUVAwdTdHUVNFOWM1cUZUNis1L0h6ck1GNFptek13SDVyY0hVbmJ3b1hQR1BIUzJ0bTdoWDJsa29hZS9NMThybmY3dkJld1c0VjU4cEVQY3lha1BMemE3SHo2Wmk4M3VJa2tEKytTa1dqdkx3VDlLRTVmQm5aMHgyeENRL1VjN0J2dlJ0emJaWVFzem5sMjRzUm5kTk8wNFBtK1psNTRtN2plQUNINTI4YTl2Z2cvOGpXZUlmOGVwRmJZTmc0WW9xMGYrZ05HT2pCSEg0VVhvV2VaUEdRRUNDNVBUaityK3hSeXp1QUtteWkzUlk3andjT3Nka0RnNDM3eVBzU1pTOEZHUXhvbTlsVUpnUHk5ei9tcTVzazJCalVkNncraVJKMnpETklxdklDUmIxS1dIenU5NHdId3VWRXZJSE1qYm5iMDE0QnZneGNrWnM0ZHMrUGUyRVZxN0svblhHVVBxMCtwWTFzV3Y2bDZQb3JpbGU4dU9RSmo1OW11NzI5cVdxeWRtR0ozalgrZGUyQXFMY3ZvUG5iT0hEaFlsV0pEa0xQVHNBWlYwYlR6TTJRNzZvNlRWc2kyV2hNZmZJdzZHM3E3M0NTVEM5azhiTDhsM1AyTDM4RGkrSHRXaDY5akpHVU4xZVFhcEd2NkR5ZkdNd1lTTHZ2b2Y1bE1BTXZLRWVReWhJSXdaT3c3UFNhVmhJb2YxQkFwanBpeHh6Smg2d0pqQWh0cGdSRFJEMkNJR25ta3pYc3hZWG93Nk9HOHV5SDVLN0cyZ2d6ZEUrcmR2TUhtWmhGdUluL2szNU9rM0wva3Y1a0tjRjBBVjZiK1FHWVhBbHV6SEsrWkx2ak1uMW5iR05CWjJWbC9FMTRjZ1RvMjFiU1p3UTc0OG9ITFBENTJyaDA3TkZvQjBBYjlGN3lwVnNJdFgyQ1FqN3hGSGZPaDgvWXMyNzJXeTQ3L0pYamttVi83djQ2T0lEV0JTcjNHQXZ4QjVYa3p5LzFVNDlDM3M0TCtmRDlCS2E4dVdFcVVuYnZWckZkeThNRGdsN0dkN2JtZmp5RGJSRzNyMEsrYTNJeloyWFJxK2FuM1ExdDdhUWN2YWlrWW5GM2RQV2ozamR6RERyZDJHc21SUHFEVkgrbGIzN2NUZTVuajdodm1DZThPcTZ4bXp0ZjlNdmExdFhUSElYVmxydFFuQ2ZZQ3ZDSWpQR0JSbWhXTTlkT29Oc1duSVk0V0Vhdm5sYTdOdDlmS0ZzdC9mZnErM3BIVFd0bFo1ZDBuaUJVNk1uektrWGY0WHc1aWhINFdCSFNSWFRBNDQvRit4aFZSanhMM3dsajEwdXVmc2VSZHpnUHcvNGlPRmI0ODZTYXRmbUdFUTJDYWsxOG93MzlKVi9VSU4rR256Um8zRzhQVGRHUzNNTGYrdmRqMENiSWtmMVNhQnVIN2ltWHJMbXFEQkNqOHNoVXYxWXdZNUcwNU1ncWxoeDFXT0NqUkhvMWFIYm9MQUtBbWZoMmtTcFVtSjdBUTUwOFM5Um9McUZ2WjV2Yk8zRWhSb3BnZHNLKyt1SWx5YXNwcWlWZHdlVSt5bzJuWCtjaDJId1djRWkzL0F2VW5TK053TUE4dERuUCszLy9Qci8zT2VaSkg5NGNORHA1aklJa1VrOUppQ2g4NC9meWRmL2VQa1FtWjZuRnh2dCtIMnYyVU5ZeDFCRk03ZnQrTllkK3phQWtxOEtBZkYzdFlmdVNrM1IwZjV5ZnR6ZkhrL2FLdCt5c3ErYWRlZ3R2R3o5d3dyLzMvNWpzRmhmK0orZmVlcW50MHRxSnIvVE9xYUt2ZWZ4SS84WDB4YWJhdjZRWnYwNHhmMHlqMzYwYlRVV05CZlFFak5GZjJzM2ZuWjlJTXR1Uis1SDUrTDhPQlAzQUE4N1I4RTlPK2U4UkVvUTdPWktHY296YUZRSDdkMkZNWmVFbTR6U3FOTXR3Q3FkcWZTSkdqdE1VOFRvTzlibzk4ZjAreXBLOWlLei9OM3hUZTdTL0lBcFpybWhsb1J3V1dZTDEvZU1CZi9ZckN4eENUMlU4STRvUjB6aWJzTlU4ZGwva3hEMkQ0SnAzRVlNTURXZDNiTXhLRmZ1SEVSUkhRVEdtdE1HdGl4cVVlMmRjYnNYYzkwbWRYb2RzWnNiV1RJbnpQL3V2ajZsUjdYc2grOXdHWWVxQ3YzNG9jTzg0WnFoZHB0OWNDeG1WODJkbmJHL0lKV3dseDlZQnc3WWM1emc3UFJ5YjloN3lnOXdmTE1oS2tPN0QweXJoNWphNFQ1NVR3aVB6WjJ4bno5K3VVTFhuVCs5eFZUUHNHRGYvMTZCcC9aZ1ZYckZ6NTU4L1VyMDNoWWJmWUxHZkRxQXhOdHZTQmh6a3VEOXp5M0M4OExPKys4YmtBeEQ1MkxoMDZsVXlZSlY3b1BXbnVpR21Mc29sWkV0OGN2cWRhMEdYM2tHN29KOVdYRnJqN3lhYVVOOVczTnprWmZlNDlNRU5iaFZHbkdmUDM2MisrdG00S3g1L1NuSmJYbGZLbWNjbzVpNS9CRnBXM0ZsWEhrQS9TMjloWHRsME43UjhpeWdjUUlkUjg2ZVljUG5RckNZeXg2NkJUNDlQVUUzbEUraVdNUXBacThCcHJWei81YVNEYXM3aStNNVRuTVF5ZU9iUE9od3p3VTl3S2pQNHFuMWUvbXlJR0lySEhtbk9JY0R4M3lDL0VUUEtlL2VpZVJleUswUnQ4KzBLK25JRUsxUTErZS8vUGxpUFZmNTJDMDQvQnYvK0kzK0JjSjNQNTJMLzVmNVY3RWtZSkZFbTd0VzZ6cnRpbmZMV0YyRktxaTFlNUYyZE8zNk42NmxaMndhNmhwNHFiLzJVbTJHakg1K0hpTTc0VG1kYVd6SHcvUTZtUy9DNlkvYnFvVVdQODJ0djQydHY0MnR2NDJ0djQydHY0MnR2NDJ0bDV0YkpIYS9UL1gxUG94WmxiOG5KMUY1eFlmYWZreVkrZVUrZkphaStPSTZmTGFibDV2dHJ6VWFIbVJ5WExDWUhuT1hIbkdXSG1GcVZJOThuZkZQSnc0ODBjUHNyWGhJTlFhY1E3aU5neHhSbGljNWVtR2xwY1VpWWZvaDVrYVJ1YUd3RVovZVJhRVFaSVZTWUNZZXdNYjdRdkpqY05KYmhSODQ3QTR3VlU4QTE2ZVVMMjF6NkJGL2Z0eHk2dFk5bytNMWxDbkVIOXF3SWJhc3g4U3Mva1I4MzQyT0ladG1KK1VUTE9vZC82VGQ2Q3htQiswRXo5eUhTZDJoUENEdmI0TnZNQTVZMTR1by9LVTBWeEdpVUdjNklGcG4xVm1XT2d4bEt3K0ozemw0YUhvK09FQmRrMW04US9FbEp3d3FkdHN5SUlvZFB1ckQ2ZDEvdktiaTM4eGk0MFhNVjZ3MDRGSFRqSmVNWHJBMkhDakdOZmUydVR3WUp5RUVXUHY3RzFHeENKdHU2SHhpYlNFdzFmc0t6eTVqUmRGdHRYNnNxay9KalhyQWJaaW1GK1FqZ2hYMTY0MTRsWkVpLzExYXp2MjA2MmVtQzd6MFBsL2Y5UGZITHB2aHIvLyt0c2I4dXRmK2FOLy9wOWZvRjREdS9wbnJTK0crZVVQT0dCc0orVVM4RFFlT29sckk0QXhYb3hHMUptUDh3VURvSXhnZmdYaDN0NmFlbXd6d0U3Z21zNmdGdW9sK0NpZ20wV3VIY1JuNkt4bm1NVC9wRXczUExJTlloc3V4VW1ZWDRFZDVOTjcyLy9XR1lJd2NOQzVGVDJBdlpRVyt0R2g3VDlKUndWbW5kZGs5cmZPQloyeENSL3hJUnJVSlRtalRTVkNINW1VcThlTldUWGw3TGRPTE8rSjhRSThvL1o1bk9nOXgxemMrNitPbmVEL095L1Y3YW9iQWlyWEZiTzNwVVZ0Q3BRQlZqZnFLSXB6OWJqY3FKZVJYWEFNZ0RsTnVYcDhZMmNWT3lWWFErNDkzNDRUM1k4ZU9pZXBxREl0Q2o1VWw0aUU0aFk0bEZ0ZVZjbitpWlR0VjRDcGZqSzlsQzdVNlhUNHNHSmRsSjY1TXBoRHNPbE5mbGdSTlVOZllBOE1jcEVWT05mS2dkSHBkR1FPTWVFK2lCRlZVTWZDOVlUeEVxaWlBVzlueDR4TzJPOC9ZZ2JvY2ZXVWVzRFlUeEh3VEM4aDJtQitTcHc2LzAyT2x1dFdHQ1UyUG45ZTUrVEV0NVp6V3oyS0lPeCszZGhaWENENFAxL0FGWkF4K0hwQjM2cHdIZG1JMGcxWDh4KzArUTdLR2Rkc2xLWXJFUEsrb25WVjAyWWVPcCsya2FzSEZYZGI4eEFMOXEyMUtRcDVmOFd4RnRMZkVVZE5ZYWpXekxvS2dsRXJJKy9weVZXdHFOWVBxMjFxa0R3SzZPL2E0aU9hM1BHdHpzZCtzOW45dmM4djIyZmYzam8yOHl0eEFTWDYxckdUT1NWbGlWNXhGQS8rblE5ZFI0aHlDNkJXVGY5ZEhNSDZRdmt6MkNLU1hQQTl4VXZjTUUzUVdWWXZjR1F2OXZEWm83TWpKVjBDcUg3bXhTNWk1dEVMZE9BZDdHMDFpb0MvdW1LK05QcTlZbHpQc3V6Z1dkbDU4UzltVkdMV3dnYTJDY2Zma3ducnVBWUk4Nmg3QUxOcnIxRHg0N0RnMEZUNzBsZnAyQW5VRnBraTJhQ3VSU1B2T1dTN0ZYYkwvSnRaaDE3QUlIZEF3L0ZZWTlwbnpDOVZSL3JWaDdJaitodXNUMEdKWGhYTHZ6VFU2bC9pSEFpNUp2SFFRVUNZNWJJYW85Z3hDWjNqV1FPZHFLbmo0OVJ3cnFWa1FmNkswOXptT1lkaHlXL3FCdGtMUlR6RmVMQ1RIREVOTk5tSGpoMkhpRCtjMjNIWTZoejNIcEhHVDYwcERwbGY2UzdRdVNta05GV2R1TVRvZzBSYWo0dlVScXB3anJ3SHlYNjhxa2NVcTR2Q0V5aW4yM0NFMHVZOGNXL1J5Ulk0cGVPb0NLYk9BVkFSb2ZZZUNOcTNmVnlMekRTK0gyOUR2NWJKRUtJem1XUFBCbFp4MEpQUzk4Nll0c0pOdEhsKzdpVzJINTgxZVFDZWJFRU1YK2tKMHlLbGhoM05WVkVSa3U5ZWtSNUY4VVc1ckk5RjF6OWtTUldMcDNKZXFtSzF0RzVyTHJhcStOc1dONmt6NDlmK1hUNHRJc2dsL2RUY0NMN3RHL1lXT1NxZ2pLaTlKdHhvR3dLN2FQSFFDZmNCdHBVZk9yYmxKU0g1dmZQc2Zac056ZVIwL3l2Y0V6Rkc3REtDcFB6UHhpTmsvL3lDUi93bllRUEZIRDlBZVdicVNmbmsxOGd6TjlXUG1JZE9HdWZUYzlDWmVDUWxjSVNmK1RmS290S3hKVmxqSGUyMlVtSHhGYU8yYTBETWx6WlBPQUg4RlJLTlJCWkN1ejBJR2RMZGl3eTF2enFXVklxRjc0OHAwVXk0UGJUUUVuV3FCSjBxTWFJYVI2aHhnMHA4aDFyK3c4bGFodFZ3Q0FiRlErZStFY1ZnR2t6a2lLZjlOVk0reHBJTEhhVEp1cjQrQkoyenppNnYwOWlqU2pIaVNwcG9oWjJ2LzE4QUFBRC8vK29MNTlxYzZBQUE=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:56Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798588317"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 3ILRHLTOO2QHUXDU4XB5LSQTHQPF5YDFI527FUZZTS5CT66TRCAA
    zaentrum.io/values-checksum: 7ffa06b9d51b8cfcbce3e236378aaa7f
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "770"
  uid: 44d500d9-78f8-470a-82b3-059511e6d3d8
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OWVYT2p5TFl2K2xVcS9PZUw2bTVBVm5WUkVlY1BJUnNFbHVRU3NwanV2bkdEQkJVZ0pZZzJhRUE3OW5kL2tRT1FJSkRsS3UvZDU3MTdvcU9qTElraGg1VnJYci8xejd2RWpkZDMzKzdPN3ZydTgxMlUvTmpkZmZ2bjNZL29OY3Yvajc5TzRhNVkrM2ZmN2dSTytQSWJML3dtaUMvQzROdVEveVlNZnIvL2N5QisvVG9ZZkhIdVB0OUI5NTAzK0d1NHp2R2wrRVBtdlVacEh1MlN1MjkzYXBMbExvU2Z2RjJjb292dVB0OWx1WnZ2czd0dmQ5VXJQdDhsdTN5TnZ0SjMrM3o5NlE4M2pmNUlkNis1Q3o5L29uLzg0YWJwSnpmeHE4L1pPcytqSk1qK2NIMS9sMlNmOHQwbjlNdW5yOXluM1k5UGViait0RnkvSGlKdi9lbnNybjl6MCtqenA5M3JwMnlkZjRxUzRIV2RaYit2RXhmQXRmOWYrZXQrL2ZzL2twZHcvYWw4NktmVURkYWZvdXlUbTM4Szh6ejk5c2NmdlBEbjc5enYzTy84dDRFNC9EcnNHY1kva21VVUpKK2lCSS9WQzlmZUZvOGxJdXZnb21YNTlvL2tFeHJVSjdnTG91VFRiNy90WDJIUFc4b3I4WVAra2R6OTYvT2RGN3F2T2RyWWVKMjd2cHU3Nk8vR3poL1dyeGxaZmZRazdtSlAwRVR4UTNkSi9ycURjUDJhNGRHT3ZxdWZzdlhyWWYxNjkvbk9UU09qZXM1QndOK2s5VGYrK3JDR2Q1L3Z0bnV3cnIvOXg1N2pCdXYvNG44WHhOKzUzemcwWExqenRuZmZrajJFbisveWRaeENGKy8wLzZyR1hIMzV4L3o1NVhINWUzN0swWWp4eE83V2d5eFhGUmlyNDZGcG15ZmVzV1o3MjVMU2FXenNiVlBMSEhNUlRDMWVIQ2Y1bjlPbGxEcVJ0QWVEUmZDa2lBVjdqMnNPRXk4MnpsNHhoQ0NXSTZBWTI4YnZFNTN6Wk8zZ1d6cGtucDJxWTE3OHNVaVhZR0J3em5KMHdPOGVTQWN2MFVNd1BnYjEzMkxvVFVhQmJRNjM2bGc4Z29IRzJlYng0QWtHNXl0dzd3eG1COXZVdDBBWW50V0pmbEFuNkw1RjhQd3dDb0JnQjc0U1FsV2VReTl4VWx0WUJldFlobE5UUHJyTFl3QUdhb0NlbytMbmFOQWJ6UGFPT1F6dCtBU2RCNTd6RWdOT2cvVFBkU0VOWEV2ZnRkYnE2QlhETFJENDBEWHZneDhXTDRISi9LQk95RnhWUmM3QVdEbzQwZWl2YVpML3FZN1JOUndlanhldk1uWGlwNzRTa1BFOWhnZHZzQWhjeFFnZHhTalVpYkczaFRBRXNRK2Q4ZjNUZXBBRkRwNC9Yak0wbnRTSlJyc3BkRUl3TVNBYWgyTUZqYjM3WWZHUG9KQTRWMWtGbmlEbnpsS0swWHpSczVqN1VtOHc1eDFMUldQYm83MVdGV1B2akVmNUQ0dHJ2M2RGbmxXdGUrQXBjdUlzcGRRcnBOQWZTM2hjSUo1bnZxbERkYXg5c2MzVjNyZTBUSTFHZTNYQ2k4eWVuaDFMNXpEdEZHTG9LUG9CSkxPbmxRQVRFRWtwaUtRUXhJdkFGa0pvQ3hsWkl3WHV2WUVlQXVVVStnbzhnTTN1U1IxTDZCMEJVTVFFN2NGMHlmTmVmTVJ6ZE0zaEJreU1yYk1jUlhqUEU2TUFZeldZUnBMNFk3RUwxRWthT2t0cDR5ckd4ajJpTmVVQzE3U0RKMmFQSGNXNGYxb3lkRDNoeGZFV3hxb3lQS2lLdkFVbTNLdktQQVNSZEhaTmY0L0dPQjFMdklmb3pCUjVMNUplZlZPRHRpRHVuUmdtendGNWp5OUF6aDJQOWtZc1o3NXBuS2V4RHRmalllZ29mQXEyUm02Yk1NUHZpa2FZWHRXSmNVWjdoTTZaWXkxeVQ1SFAzc0EvZVBHQzdDZWEwM0tVVDAwOTlXSmo0NDlIT1lqUWZveTJVNmhCb0JpaEo2ejJMN0djTzliOGFKdHppSjlQempZRUUvcTU5VDUwcnRSSFk3NVl3Wms2NW5JdkZqTm5pWjlianoyWnA0NHcxRUJFeHcrMUExQld3WSt4dEhWTUovVE5FMGRvd2RqN0U0MEhTNTVjRjJHYVEzdTJkUzBOMm9ORk1EWHZLWDNlTU9ZWTBUaW0wWnpRckVUUEJrZG9GbDBiL05kLzNmM3Jjd2REL0Q5SWF1NlNkWkwvbnFld3dSVVBUMEVxcWNyOEFDenBBR0pqNzQvOWM4MUJETWtXNWdmZkhITFRzZlRvV0ZJR0JqQjN5T2VIeFZMYU9KYkd1U2E2VnVZY2E1YXBFNzN3clRtSE9CTlE0R2E5Sk5TOVVzVHRpeW51WFVzL2VOSDkwOExTRXQva0lVajA4M01rRlVBUTBUTTNRT0NQUUJoQ2tDRHVDem12a0Y0ZGF4c2dpc2NuWTFLZTVtMm1Lc01RbU1iWlUrU05zendHaVBKOFJVNUJiQlRUc1JSNnNYK2VqaVhNUmIzaS91a3BFdXRWVTR6WU5ZZlZ5YlVGTWZjVUVYRkVUbzBxanBDclkzUUtqOEh6aGd1bWlYWUFnMFZGRGZVT2piWmc0Ty9WaDUyb0tqNzB4Nk90Ylo0eWRUeHN6SWQ1NXQ0MmVZaXZuMGlGaTk1SnhwRWo3dEVZQy9NT0pEWElPNHhUKzlscWpMaTh5cjdqN0ptbjFGZFdlT3hFb3VpaHAyeURKMlY0S01jNFRhU0ROOUNKVkRPUG1JTTlMV3ZxMGhTOXNOSEpSKzhsYTBFbEovbCtKUmdiSUF5M1hpRjlWUlVkT3JITWc4a2llSnJvMEl1SG9aZHNnOW5MS0podlJvRTJtWitBQWpsbnVVVW5KbTJ0Q1pKQVozODgrdko5S1hHT3BlMXRTeHVxNDVBRFBBeUJlUXcwTEdXRzlMcHRvRVpxT1plZFkvSkhmN0p0WFRNc2ZQT0VhQ1ZsMTlHYmFBYzdOczVrL2V0eHFuSEkrWk5ScEk2MW94ZUxrV1BOb25MTnNIYUExdGh3b0pmTVV5RGNmMUVuOW1rYzV5bUlGMSs2enN3NDVxR3Z5RnZiMHNQbllCY1FlbDE5VVNkSVFsSWFvSndJTUNmL21YQ3pQV2h6ZzRqTHA0czA5QlJvT3BaMmRrMXgveHhKb1RlUnp0TUJNNVpISFhySzZiREc1MnZ4QkV5RHMwMDk5SlhITDlXN1huYVkrMmhrVEhnZjFMR0V4K1FOcE5BV3luRU8yZS9LNnpMYjFDQ1l6UER6VkhUV0pxTzlPekFpdEcrT3BXTnBDd29SMzB2bnM4WHZKYlIxOWhSamc5ZGtvcUd4SXY1eHJxNGIrUHRwVW45ZmNldEtpNnRwbTQ3bjdFKzAwRmVNWlAyQ0pPVW9VQ2Y2MEZOV1gxUVpjVnNOMmtoTEdjK0NGUy9QM0ZKalVjU0JWeUMrZHhxcTZMd3RwWUVYUTg2eFZQVE1KbmVOUmtnYnlCeHp6b0dCV3M0N3R5MTk0ejZlUWpzMk11OU0zejBlQlVoam1zWTViOGRHQVdLREk5cmoxOE9WdGVjUURRTkY1cHh5RGtxTGZ2Q3oyMnYvcys4ajkxVnJpalZkY3I2OWlaYjZzY3c1cTdta2p2V0RMOXp2RVgrM3pkUEJLVVpiSk5tUUJrZlAyaEVJdWdUaTRjRlhaQTdScEZkUXJZT01OMno4eHF4UnVjWlVRNmo0a2ZNbzcwRXNjcmFscDBUVEpldmZHUE5FUDVpbW5JTXgwcmFPQVlnaDBtRDIvbmgwMzNsOUpUVjMxZmVJdnFmTFV0dnRtSHZyT1VSRHk4Kyt5UjFzNFpHY2o4bDhaNytvL0R5WjgyQkp4dUpaeHFHbXplWmNXWHBxem9kb3lKb2lEa0EwM0tBOVI1cmU5VEhRUFRtVC9mV0VNSnh0Vm9JM01IS3NnWStsazIrS0hEbHpGL091dElxKy9TajN1WFVOMFNJSGFMNGk0Yk1QSC9QK3JuM3lCaEswR1pyeEJLUHdZN2h4VnZMR0ZrUWVKUHB6TjQvWk5lYUV0RjFOUVRLeThSdVNNN2xyRG9tV3ZmVUx4R3RYaWxHNHByaXRaQnRkWDZ3aGp2V3RGOHNwaUViRmJIejVub3Y5SlhPOXNCUThCVCsvdEM0aWRUekVPbENMbG9XT1p6WG8xVFlkcE1la1NQYXhhOGw4VCtsVVB5eVQrUUZRNjZUMXpKNjlRSHhCUmhZUzBUM0dZWUprTGRGWENGL3dZdU9JOUR6Ym1xWHF3MlBhZkxaKzhCUXhBNEkvWEEya3dqSGw3VUlRa1dXRGRRZS94Y09tUzRrREE2UTNpc2w2bGNQMXl5N29rQ2s3TUpoemVKOVptaHFQQW1ESzl5c2hoLzU1Rjh4YXYvbENDQUUwOXA0Z2M2NDFqMTBUV1RsSVBzd1JQVytSbnJBd2gwTmZrSWZzbU5vOGZpa1lRMFFQNWtBNk9HTys1dGxMZm1kYjg1M1ZIcE1pUjQ1NWVuSE1FN1FIK3NIYnNQeXZHamRuQytHc2k2OS9ESDl2OHo2a1p3ODV0QWRJajZobEMvcWZhK2dIMDNoK0FJa2VJbDNaaTFybmVEd0tYSk1QblZKWFVPRGVGazY4bzZ3Q05VRVc1ekFGSnJLYTFWSjNidkVTSk9Qa3dobDB6Sm5RWmFYN1RXTjhIZUlwZTljY2JyRnUvUEJZdFBramUrWktMODdsdWEvK3o1R2xad3Z5eGxWV3VhUEE0dnRTRkd4TFBkRHZEc2hDN0hsK0IvKzhlbmJJV0ZnZHVPUGVLYkpzcmZuT3QzU2lCNWs2QklvOC9QNWluSDk2SEZTSDdYMmZTYzdqRk1sYjB6ajQxa0lrOUVSMS93a3Zlc2YyMnZYTHM5WWVZUHVQNmdyWVpyRXRaTnVGb1ZlMGJKMXhtTG5JZGh4cmFMeElEejk0aWxIWTJHWlUwNmVyZTRpZUkzUGZMYXhiRTk1SXY3c3l2cHZXRHVzRnNaR2dzWGtKZkhITWVlRllpeXY3cDBGSGdFZ25IVTdOK1FIRVR1cWN1WU5qNlp2cEFKMExzWEJNUDBWOGNMMzh1bmNVY2VNS1JsRjZUbHpFcDRPZld1K0diSEJpQS9HVmhSZUw5K3ZsRUh1THVzZU12VmxITDRaSTVrVFRKUitqc2Jwai9vanZmZUdpcS9MOFk4YTNCN3hVZ0VFNDdMeC96QkZQVnl3aTJSdE5pWGZyYTIwL3EvblVkS0N2ekhkVGMzaVlXdVJaMzVGTi9PdmpUcDJvVHg5aTk1MzRQcVlXOVgyOE5QYWMycVRpRVFpbjFCNXM5MnVrdjQ1K2FqeUZiUTRUWjRuNStBYWRKM3ErNEhxaUYvYUs4RXFxU3phK3U3TC9kSTFhK3NFdDV3WHBLaDF5YmJxVVN2dHY4Y0xwUDE2MjhsdzM1b3ZGYWk1M3lUaWYrRlVVTHhiejV3djZKLzg3TVlSQTBaZU9hWGZLU1RJZUozWE0wM2FGYkk2SFhjRFl2dzJiK3RwZVUxdWtjQzBIMlpVUGl6N2VVOXIwOHZ6bFJSWWZkRU5iV1p5dXJickdUMzFYejlHSXBZdU4vV3RuNlZ6eW8rY05WOUlCT2I4eU9RUFRlRjQ0U0k0a2VtcWJwelBTYTczWTRHNmdyNUlmODBqdkpycTFHcWlKRkhxRCtRQU10SzBhdmJVdXFhUWI0bUsxRlczVEVCR2Q4ZDVFZ2w3VVEyYzMwb0ZINTREMHNWVnN4RWovWi9XVzBnYlRKbk5zLy90SS8xa2VBMWN3aHFWL0JiMy9KL25CZGJsQmJibW16KzFDTjhKMnZSM0xaMmRsN1AybzBwSFNLKzl0Nmo0a3l0SWp1enJzM1E0YkQrc1lzWEh2VDdSUU40ZkNsWGZYdWhqaXU4b3dCYkdPZlkrekYvWGQ0L0FVc2ZBbnZYb2ZwYi9SRmw4M1BpTGRsZ2VtaHVqbXkvZmxhRS92NytObkRiOFRlVVlublFiWTkxM3F0eEJIMHlyL25HL3lFWTBXdld0dWIrcGRremxuV3hyblc5SUMreGxmZG9GYVNLR3FJQjRsUjdZMWg2ckNwODVBSTNacEpHMXM3UCtXWDUzbGlFZS9nUVRiQUJmandoSElSeC82RDVmOFdCMUxSOXZTZDRqL3VJb1Jnb20rVzNmeUtib09DdmFIWGp6SDY3Q1BaNWY2U215Yk1QTXREUnBLV0RqV2ZBZUUwL1k1R3AyZUgxclB2Q3BiVHFrZkczdkhtcDlYMkcrN3VxUVpQRTVwNGxpTFRwbmdVVGt3RlVKb215Zk9uWFN2RFJob1hFVXpwWSs0OHp5VWVyS09kTUVEaVBYemN6UVNXbllqdG5jeFhRM201VDcvOUg1NXNSRTZFOWd6UDdFb2ZURGFSQ3FBb01HbUQ2NTZIdWVhUEFRRGcyUDNidDdhT3k4MnptQ0E5RkdEK21TNXdGZEV4emI1akxIN3EydGFQb3ZUTE9vOUUyMGV5TnFoYUMxNUw0YmNlcWwyOEpoUnh6bHlEbUJpNU02S3gvNzJwbS94NGl5MmZNYTlQS1BXelR2NUJYbFhxVnRNQjA3b1JXTG1tdXAxVzNHQ3pqU0pwdnFsVGRpajU1WnlqTnFnWFhTUmc0R3g5MlVwOUpYZ2l6citkWnVWbVQ4SHJORXQ3K3k4N3NKdXV1SlByZlI2Z2VvS3lqeWNYcjRIK3NvTXoya3E0Ti94dVhvUmh0bjZaUmNnbmR6NVNSbElmWUpJWDZyMzNHRDBoUzY5WnBKZjBzbVNSM1FjdTZhWFhkQ0hZSEIySVg2eHpkV2h0aUczbVRyUm9HM3EzMEY4UXZvSXpyNzRGZHVFeVBFNWtoOFpFTHhlUForaExlclBQd2JBeEg3VVJjbHJHcm9wOVVOLytMcFhjZUkzYUlKZWQ1VXVCdFUxdnpCR1NRRENpUWVtMGZTSE1XdnNEZVFNeDQ1YVk3NkZkeUNaNlFudzdDTWVLWmQ4YTU3Wkp1elFjYVVOVU9RVXJNbzFRSHZCSTEwaVoyaW9JN1p3T2p0dityM2U0QytLa1hzVGZhZ3JzT2dZMTltMVV2aWl3TnkxRmwvVUIzbmkzaFJYWU95QmlaNTdMWnVYeEc3aG8ydXBTUGZxaU4zY3hrK1lmYml3cVVyZnlvc3BIenZtMVIyblhQTE41N3dSTnlIODVIcjhwakZHZWsxTGI2Qzh4Si9iMXFoRDErbU9JVS9ONnV6ZkhuTWk2MHI5RXYxMFF2MGVUeGQ2Yyt5a0RzZUhYb2Z1MHVPWHppK2ZkV3RjN0ZZK1hZK2JPU3Q1dWYrdHRTNXQ1dzQ3aEQ3L2tWbnZpY3lEZ1E0djdhN1dISkkzL1FqNWRNazlJUjNBaURGZk9JRE5MdkEzajArdUFQZk93eTVZTVBSNmF4NEJvb0diY3duaU9oL0FGaDczZHFYN1ZuNmduckduWFhNdGZSRXNMZjE3NWtoOWJEM3ozRTVqTmljSWo3ZCtacFdUTkJ3aVhiWTEzMzEveGxYTmYwQ1p3NFQwM2FLVkxkZWRuNUVEWVpqNmlsaTQ1akNaeG5Pa0J4eThBdW0rM0lGZGowYU9WSkRtanFXSGppSnpOclliZW5qVW9sd3JPdWNxYnROZUIzUmRsYWVBci9FVjhja1R4SDNQM01vOEE3d09kUndXblpsV0xFdmhRMStaNzE1SXJJdVJuKy9OQ3lGNzVEenkwSjlvcVQyWXl5RFdqMEJveEFyejJqNHRyNnZ0WUZjUjkyQ2dWYkUwckQrWUsyUmZ2enFtY2ZSb2xpakpvcjFQdktLUjgvS3pHWGIrK3RTUld4ZEpPSXZVci9MRmpEM0plQzJ6Q0kvVUQwUEc1Q2hHYkZ0RzVrOW1nYStFb1UrL3R4TjAzd2s2WStub3hhTGdtanIwSW1udm1NYldLKzZEYTNsdG5nQVRzSVg3Vms0Ynp1QmNtdmZZWitnb0J2UWU1d2R2c21XelphdHJtdWNnYUdWeWJ1c3NZbWJOTlBrcmZqYk9PR2JlcHliekRSaEkwQ3ZVNEFuTGtIbm9qMGM3b01DelB4NUZ5TzUyWXBoaFAyTk1zME9qVWVRTXRJTnZTV2YwTnhDY0dDaHc3eGhpYUF0ejZBMW0wZE55dE5PcWRSMmViVUU4T3Rhc21abXBuRklQKzllT2dXOE9VNC9HNE9pYS9DRDVZSE9jdjFldDIxZ3JnSENDQytFVXVpWVhxZU9nK2czNzZ4VGpBZXRxeTJiK214cjdCUmdnZWxNYnVXZFdnZlBiem82Rlk0RjB2S1BJeHMvbnp6cDY1bElObnVvMTJ6ZC9hNzhIYnFlV2ZuQUZZNjlHMjk0c1VjWis3OWpYU2hkK29uVDc2RmdCT2h1bExzSjdNY25mbVVhU2h1blRta012bVFXMnBVRlZadnpCaWhpNXNiSHhKN05NeFJuaStzNjJGb0dOczQvbHZTT3NBaEFiMEpuTUFoQi94YjRHWDVFTGYzeWRqaDNGdUMvbFJVbkxyalUvKzZaUlVENStrV05SL2s0eXNwdDVPUjdpWDdHY0VKK014SzB0Q2ZFam5NSHN4VVBvS3lUZVdtVXpSOUtmcmpsOEFCTTBYdnhPa2pFL2xqWmVyS3UyT2R4aW1qenZ5aHdkY1p6NDBDYVoyenQvb2grZm8xSDB2Rm54OHhjN3dzODJUeGtZK05CNVJMTEJUMEV5KzZMSytSdVo1ZXc4ZUI4OXA4eWtyL3dmajlpbkNVR3l5RmVDc2ZFdExmVW4yM3lsaUpscnpwRzlHWHVZNS9JaGlOSDUwUTlvTHpWaGVBRHhpdXBJa2oxZDFjOHhKdkRvTFBudjNvVGtaRDFqRzJPK2QwMG5IcU5yRkFQSnE0TGszN1huRzBUajJDbUFNT1FRTHlYeUhaNjlnUUc5elE1bllZOWpNZlF0ZlRjajYzVjJCWGhjV0lUZjJlYnBCZWxpam5sZjhuTjBUZUxGOHQ2WDlhR25ZRDhWc0MyRGM1R2N0VkxpTjRYaUJnZzZKSGFoZzMyUTFvQ2NsZWw0RlBtV3RuK09JZlFWKzR1bnlJVnQ4dWRuT283bjJDOXNjOGhOTFpKSDZDaUc0SnB6YUFuemc2T3NJbXVSd3ZWRVNyMWtpK1dTYStvcklPUVE3K0dEdk1QN2k4WWphOUN6RExURzUrZG9kSjRwT05ldkdvK2hpSytPaWRmelR5UW5YRlBYbk8zdzRNdkcyVEYxQlF6VUwrcURWOHlVVUJ5WEZROUdmZDcwUjdWYUUyK0FkRHE0V1FpbjFLbjlZUnRWUmpwMGVQQ3RCVHB2TkFOZE4xWmJlQ1o1M1VGSmkyZFZrZmZycFpRQlFUemFzYnh4QytJWEpia01sWnpDYTZFcVRnWUczaDdORmV1NzFBZlpJVU1RRDhOaldwcUxqbXo1VmRTWk42ZXc5cS8wOFBKSWJkNkp4TnZ4S2JYUDFNYkgrait5djByZmZWM1ZVUE5xSDlyYmVlYWF4dDRmdDNob2tvWjR2UklqbjFvK3RLUHVtSEZsMDFUK05lbm9tMXJtbWpPR0xrYzRwOVZSWU9HWWM4NHdOSTNrQ3lIN29ZeFZoNzNuKzJrNWl0Nm9IRG5nT2NYR2Rtb2l1UzU5cmV5U0NTOWFpeFR4N0QzSlU5V28vMWJpQUplZWdYQWZ0S3BvOW9pL0FjU3ZGYkVnUHVPYmRaNXdEZFAxYTNhaDkrUmtiZUcrcWthSllXNmJQbXpwSURRM0NNdkR3ckZrSHRHbE14NUZOS2NvY0swWm90ZVRiNksxWEVUTlNpeHlEVk8xVmZtU3ZXSVVQZVBjY0MzMGhGV2dLZVQ5VDBoMk12bmU1ZmZxT0NTNUQ0b2RxQkhpSlFiU003YlZPN2J6blcxcDNIUXJIejI1eXY5TzZ3b2xkcjI2NVJmWlgwbjhZU0U2d0R3aFJXY1J4MWJqNDlXNTRudVJ6akxSVW1ETWVTZDIwdlY0RkUwTEZja0F0TCtWdlVMWEFwMnZGTVIxSGhhdGZJclFHSEY4dEg0WDBpRUlMNDV3ZFJPekYycFA5ZFJONzZ6am04dnlIcmFTNXJMdUFNMngwb0hSL0ZxKzllbUF5YXVKOWFoYXo2Yiswa0YvZFZ3Tnh6aFpPbXhWQlhxS2VQWVZIL0htRXhnUGp6YlNJUVN4Y09UUzMwRHk0Y25lNzVnNHR6UlpQY292Szk3L3Z0b3VFSThYOEROWFNPNXhaYjQ0OVRmb1U4ZUNPSWVoblp2WnR6NTFGWlRleUQrNmJxK2d6MS8vVW1WS000cHhWaFhuNE9GNm14UDBDbHA1aG1NM3BNb05EQXpPRStEV1dkSnF1dGpJSEJQdElaSU5yRTE1SHlBZEVxMHZTQkR2NHpLazZ6bldsdVl6MG1xL2laVGhIRElGNlJvd2RxdzU5NmJORW91WlU5RjVSVy9ZcjRuczlGVTFwdUV6VzV2QThuRk1HOHNocHJtKzY1dDAzS1RwYmpyU1VoRHJLWWo5Rjk5MFl0Y0txdk4wV1lHSGJZUDZPcEkveGNnOU5XZldybnJPeGQ0OVBnWXIyWGtvOVdodmdQT2ZCV1RiNEppd09VeEJNdWV3cnlhU0pDLzJlWUNyejJaZktHMWUxRW1WOXVnMEd2MDFIVlQ4czMxK2ozNDhpeWlQYS9zMGhOa2lmWFdSTGhkSkMveTlOVWU2SFdmRVl1YWJmR2t2WGEwOUlUNktkOWVlZE5jVEtDRUVDcmYzaE9CUXh5Wlh1VmZydk5qK0h5ZnpvMk1TWDRKdHpqZU9OVCsvbU9MV3NVcmRlN1N2MWllV043WmduRDJPUnpwZlcyOVpPcWE4TlFaYTZpdkdkNlJIWTVvenVLZFdqZ1h6dkhtRytNbEx3OStCNVhUb0NOaU9QSHZjTlg5alIwMEtHNnVsZmhmQzI0MXpJNytpZWsrMXRnS2pJMzF4bGxmNEI2TEJNdStlVnRhU1NsNTVzVnplQjYxYVByeG4wK1orWmtoL1pHczYzcUE5Ukc4dmpxVVJQWlB5NjJ1K3hHcDhpNnQrcy8xUCtjMGErVmJEc0xQV3BUVy9DNzByYWp5cjRqUFgvV3J5MFJzUEd6YnBOSWFIcVhBUkYzb3E4eGZxR0hqdEI4YzVCbFhNcGN4ekdOM1A2dTg0MjlJU3g5SVhOQWNDMjI5dFgyZ2Zud0NDL2xMcnFTcXRsU3R0bGFvdWJ1YWF3MWVrQ3p1eG5DRzlET2U4TU5YcWRHODJZR0JremxnNjRPcnh4RS9SdFdDQTlDNHRSZWR3eVJ0ajNkQ2VkVU9YVjd6NG9odWF1VnpOWll1WHZxL2c0c21yYkY3NGdHMU9LK1JvclJrUHR2TDVKUmIzcTFnOCtBK00vZERLR1dmMG5vT25HSHRQQ0ZNbktlTStVdXh4eEwvekhJMkUrY3ZxUEl0R0cxVVJjOWRhQkdpL1h3WVNCSEMrYzAySHEydlhtSmpqWkE1dEFkZmRMcnhZakYzekJNdno2eU5iKzJVWHJCSmo3eXN3ZDFhVnJmTEV4a1JZM1F6cjBvYkVBK1ZFOVFPZDVLNVEzWHMxTVRKUTZqQ1VMNUJuYWJqeW5vbHA1QTNmKzFzOHFNdGZYajFUajEwVDdlVXgwR2p1STYxNVRXMkJ0Uk5Ia1l2MHJrZGsvOHBuVW5lcDdaSHR2cXByN21oZEpqemdISkVWeTB2VlFFMTBKRytMcW1Zc3F2a1ppVGZUOTlNeDEyT1R4Qi9rN0xNMVpWdkNzMWV0ZWdQMWJaM3J0alBUbi9lQzdSbTBUMGJoV3Zwd2dXdWFqWHVTSHlTRlFEa2RmQjdIWkZLZ0dJbXpNczYySUdkazN2ZGZWQVhOaytTMjRweWhSM0VQSm5BSkJKSFRZNWc1MW56b0RYUUlYaGphVithaHA4aVJpL05qSUt4bHFsNkF3UWpKUmVubDhlUjN6cTNZQlFaR0xBaVJ2bnFtZmdLY3QwUjg3VEtuS2lkb200dkFWNzR5Y2tNNkkvN3VXT3FlK0NlQ3dGNUtwSlltRmd1d1BBWlRxcC9XOXJBVWV2R3ExaXN0UFFZRExkY0dzNzA2M2gxNjliYUVvRlJVdkNuaUdyWThSc2pBNjRDUkthaDhESy82NE5EZkswVXVQR0dWVG1NOGR4cWphdnN4SkE1TTVxWE8zanBUbmNnaTdQV05NNmROa0o0MzNOcm02WUJvcWE3clp1MlhVK2dqSFQvbTluWGRhOWptYVdVZFJucFJXMHRyVmpENlJJemowMWpucm4zKzR0RXhoMmRYZ1hFVmU1MWdmeGEyTDU0akNVeDVEdkgyNzRodnJpamY5SVE4OVNhendMSEMwQjRzU0U3ZVpJYm1CdGVLdkVHODJPUlovb0p6R2JxZkw4aEhkMW1obzJRc1VncXVreHFQRGpnblRwR3o2V0FPL1FuVzJjOVRRZDQ2aXJqM3lIdXE5NUs4dWViYS9oaXpOZWdhbUJZTVNvdk1JVjRFcktWNmpTZmVnS0pTK1VLT2pxV3BZRERuU0gwLzNvTWQwck9leGd0bTdaR3MxRk1uaGhzYjAvTjI3NWpvV2NjM3I3T0ZFNC9PdmJjdGJmMGFCNENoQzFKTG51aVp4NWYyYmlOR2NrWTB2aElnUi8wMitIemlXaDZlN3RGNEZKRjUzaU9iSjFYSDRjNjI1cVVkRkR4TjlNSTErWVVYRy9pekdzdEhieklyciswN2M5c25ObGJEMHFsaUZFc2tPOUI2eFNMWEhDTzVoOG01d0JnTHlLYTFyUzNSUDNBTTVqNUgrMkdiOHdJTTVtZjBIZEsxMUFuMnMwTE14eWJhd1RmOUhiTERYR3NXWUhrMWF2R015ZndJRk1pOTBGaldjMVRtTVRxcGw4eHhiYWMzMFREdUFaRURXSGU3OE9GaDNqM1JFQSs3SjNaSmRzQjFoWXB4YjV0enBKOEJxeTEzT25pYVI4NFhycGVrK3VqWlUwNnAvNGpqWUlHNjJaVjJhZXhhMmhuN1JldDZtcittWFg3UUNVTWJENjFjKzB0YTcrSmxSN0wzSWNSKzBVTEVNUXpLRjVDczhmdGo4Ry9GSGhsL0ROR050NDRWdE5ZQTE2ODJiZlhLLzFYV0ZCa0ZrS1hRUytid2FUbXM2MDJYbC92a0szVTlSV2xqdEpCdW1tdlFzQ0Z2NFA4WDYzL0JheTk0NkcwK0lYM25MQ1dtdnM0L3E0cVQyYVpmK29pSXZ6bVNJdHVjdi9xV2RNYVlLbGhuaDlMTDZoaVFtTzExWHc2T0lReU1JN0lSSy9uYnpCbUpDTFlJUXpzRTRXcGN2cmYyc2RpQnBxaWs1bmd3eHprVjZ3WldDUjAvNXFGNml1U01pbkVreERQT2EwaTJFWHJmdFBsZG9DWWxyMVBKOCtsK0V0MXlGSG5DZk9lWU9nK1VGYjIvcmhsV3h4clN0WEZ0RFJEdXErZmpQRCtjdXorS2dDbmZUMDM5NEF0RG5IK04rSmtkRFhQYkNoL0J3Q2M2UG80eGFLUzJ2dURQdGhCQ1oyTGdPRGdhRTQwcHZ0VGZqeUtLR0pYalBSU01QUnIvRTNwL2pNWTdmMTFWM3pmakhmTWxqcU5FbmlKdWNSeWV4THgzbmdJM2JzSEtnNXYxY2c3N0UrUFNKbFpUc2k3emcyOXBHNHFqUXRaZEVIa3Z4anoxYSszM3BPUEJzV0M0bVpwVnZBQ3RFM29PNTVwempjWUxvdHBITzh1cGo1NCt2L2FaTHFudlhxMWpEMTNudm5yUEUzb3VzcEhHZkprVEZxbmo4Qzhnd0wwNlZyRU1lc3ZlWW5GenZKakV1Z2xOZXBrNjFvbS9CY3ZOMGRhSlQyRlpqOWVvdjhReENDNHZ6ODEwYVp5L0wwazhBdDlUakhhK0lyN2dXRURzb2YybXoyM0Z0RWk5YkpOZmRhTkpZVnY4aDhVRGkvV2xOL3pxVjNsSURCUTVxWFQ5U1p1dkVCMmhRKzhuZVFCajRrOXlyZmtCNi83bUlpZ1I3bjZLM3lDNXcrRmF4NGlOejF5aWtHSDV1SGNVTVM5cm5DdDhJSHplS1Q3VEZaM2t3ZzRnZkNGbmZXbUlaMkU5cmt2WFVsajV0VzNJVDV3akU4dm9mTzF0ODVTeHlHQmVVZW82aTZaZWJta2g0b2tONU1GNjMzRTlEcTZ0UmpwZXJCK0FLYWNncXVNOVhvSDFJN1NYMHVweFM3RTJqSUxhZE9WdjdONmkremxYZ2EzWWdIcEJYMmdkaUswUzdoMTJqY2NhOWpVUm5rSHNsQ2VrK3dqRy9RdU5JNmhSdVA0aFozdHJDVE1nekVOQWRLN2RjM0xjUHVGYWtlMTc1eGtDNnVQeUNvbjM0bVBVZFQ1SWJUeW1reHp0TTYwdHg3eVorcTIvVEF1eHFpVkVPdGdVNlhUb3ZXYVozOERUWElpdmh4cU5jZmdtV3QwMG1RdDJJU0lhcVcwWkFXSS9oR3Zwd3phYW5jbDN4Uzh1OG5va1ZkR3JYSjVTenFzbGo1cjRPOWVjNzFSY215L3RRU0h4SUlZY3ZXNXJXL0F0diszV3Q4cWF0WWFzTHh6VGgrdEhraWVvanJXMWVSN2x6d2IvNTJ4NTVINllpMjFsVnl1NHpyUllMMGM3b2l2cnNUcFdvYU1FaUI5elhnenoxY0NJa1c2c2pyWHFQa1NQTHVhQlBBL0dvMkkrM3FaSXQyWEdVSzFOVHp5N3hIUHR5dU9UUUNScElNWnh3Zk5GbkdXQzZ6YXpFZzBUblU4Y2g0b2hvcldEUSt5T3ZSZUxQTElybnBaSGRCYjJnT1JySEVEeWh2OGlyaEE3R3p4Tm96NlhCWU5KUVBMNTRNWWZYOHFpMmcvUzVFOU5lKzh5aHcveFZJS01HU1k0YjYzanZhMW5OR1FSNGR2YmdQaEpzRTU3dnZFNVYvMXJuWmhzeWhENkUvL2dZU3cwYisrZVErSXpiK0NqVmV0NU5UNzFWTnB0NDJHQmtWdXRXZnBteklyQnBmSmk4ZUNQaDB2czE3Zm1jTHJ0eXNsOUkyNFFkMkJoTVRHc2hqKzRoVS9JMEEzT0lmUUc4MmNXYzY2eU9UakdsOXFxbis2TFc3VHJpTEdlT0ptUEwvTHlrYjFZK2hQYnRiMVV6NTVXOTg4SXppSlRQemhkRXR1dEkyZVpmTi9FR2l2ajZ3d21WSjNQN2wzVXZWL0cweTc5OUJvUGxEcTIxdkp2RnhUUmw5UWswL1BOMURIa1RmOUE1ZmZEWTIvVU81QmEyMFlkQXZXUnRXb1RwTWFadGdVUlk3T3A0MkZ0VnhlamZlbG51NndENDZwNjJBcE45YkpPQy90dkRScUh3TGFYSXA4UlA5VW1GYm94OWtXMGVIYWtrL2NpbTZEMDhVU2ROVjZLRnRwQ2p1aXB1NmExak9laDkxL0d1N0lxQjd5dXg4Tnk5ckpHdEtObVozSU5WYldTbFRoM3U2UkxKeGFMU2o2U2ZEU3NUNUI4aGc0Y1ZNVUlrZTdpeENMR0djUjZiYklON0tWVTVVOWN4eU0xQ2wrQnNZdnJlZ3lWMEhxWC9jell6YzE3R25ZejBrR25aVDcxR050Qk9JOTFXZWJJMXJ5MXhINjR4Q3dyNlp2cXZnN2lOd1lNZ1htU3ZFUUxzUzJPN1lhcXpuWFAra2ZLOFZSeXdDS1lMdVg1YStRL05HVDJUYm9OM2kvcXA5azZGcnBlUDZ1S3VLYzJpYlRnZUZtZFZQSEdabjR5UWFER05oV0pMOVJ4U1lKeEppTTdscUl6dC8ycjc5cExyWkdMaGVTN2RZa2oyTy9MSFZiMjA0OHh6a0hlMndYQlBPek9INUgzakx3cjZ3cFkyazBSZlRmSHVOcXpPYU91UmVJNnRSeTZ6MVJaTDJ3VHpUTUxmRUhrZ2JLZ1ozWVZsREZRZ3Jzd3VwK05KUTRJWC9mcUk3TExqSnptcGdaRVBoNERRbGVyRzNXZ3VZWG9mdEVjYjBzdmFzbE03QThpc2Rtck1yS3Brd1VxWHZ0RkRreDViNXMrOUNKY3UxS2RuVXJIajlTK2ErdTh1N0dHZWNUVTVFTVF5NGxqcVJpL3JjeFJuNXBZTjduaE9oSjNadU9ibC9QbEFtQWFCZkUvdEg0Ymgxdlh4Smd1bkJmTGFJMWYyVFhvcU5XaHVvK0t6N0lhalNJY04xeXlkUTBWTHlJNHpreWNxY1VYTytJUXZUVWpyVHlMVVlScGRNem50amtNSGNFb1NDN0VQUE90T1JwZjNzejM3MEQ4YnRaZ1hQQzMzblBLWURPK2IydzFmZlRGalV0NWVva0Z6U0tJNndjUThSeVl6UFpvYnVWNXdiSUorK3l4LzY3OFBsQWJPalQ3N2c1OFBtclRxTkZvUit5R1VVVE9aWTNacHpMeDB5ZFNRMU9OKzJrNWlscm5KcnBjbjY2NmxGMWZYdkV1WGIrNitlNzF0OWM5WEdmOVpWVzBoQ3RnWENXSlYwaEhET2xwemMvazFmZUJvNGdicnhBTHgzU2dGeHQ3VzFoaEZ3WkF4MWNnNWhjd0Y0RmpoVWRjeXBNUU5nL2VFdEhFVGJVa0VOTXFrejRoSDkwVkxmL0JxZDlNZW5rTUR5VkVaQXRtQTlUcGdIVExrN2xQMVZUQnNiUUlQMHZ3SVdLWnhLUTZCcjZBWFNSSUhjS210VVZUNFcxTFNuVmFNdFY4TnJkM1RiRjhMdXVpL2FMS2VVMTJKZzJWRnVJWmJhTnZkWXhsOEc5N0oxcm5FQ2p3aTJOcDUzSzkvTmdvYkZJaXczc1lLc2Z3YWVsQjZDbHdnc2pmbTdTZWlVaWM1NnEwL01yOTNOb1h1cGRJaFJaYzB4aDQxVDJJWm5BYVBiaFljd1dYdlhDTzhkSDdqdGJJU1IzTFAwOEhjOFM2K2E3eElEWGVGc0tQV3dQcWN2WVYrZXdPM2s5N1V4emFPc0VQM1pmR21HWUhYT0l5TWJwbzRvaGhXdVhhTk1XdURjYmRpdGQyaTgwT05KNk9NTktPUWsrOHNZL0w0N1U5TE1ObG5HM05YNzNpR0hTZDYybGpYZWVGWThxY1l4QXphYnFVL215ZkpUWFMvT25sMlRrQ1FUOVBoZFBCNGJtTXBRMUhNRGlyNUVlVHZMVVBXYVJDTHJ0WWQ4RVE4RHhiejhMN0xiZlRSSWg2enpUR0tOUDhzR3ZkTldwNGs5TDg2NXBYWmVaWnMzMmJYM1RPZHpEbnNLcFNpWDN0Yk9HVTVvb09rS21CZWNNMXQ4V2x5WS9tZEFsUDFGQmZWalRGaVlHdTY1b1RpQTNPRjhRQ3A2WVd3OWZueWF4dlBwWDRkYXcyVFdBeG02a1R2enhiZEY2cnp2UFdTN3RDaDFyS2QrMDlWVldTdjNzY0xYT25peFlyM2hOKy9QdXExT211ZGRBLy9uMk1mSjEyeWRiZU01eUh0c0REYVh6cmU4VUNsNGdXUjJMcUtpY0lZaCsrZmRaWm1Kd1BrUEZkZWtTTHh2cjBDY1FEZTU1L0xsUEZiWE8rd1RCQnBQeTRUSGZOS3JnU2dRODkvSnVFWGNZNEZUTFJTK2dmQXJ0amtYdExmdFloYXhMSFdtUzBuUHptczlFakUzRzRxRTgzY0JUakNCUnhTRUlONzVESkNwVXBTRllwTitvcmdzYXMvK1ZZM0ZpTXV2UVFKR3VtWXdJVk9oMUxBeXlIeDhlZ1REK2NFbmNpL3M1UmpBeVpsbjE3M01jN2UvWWRtYWtETU5CZWFabEg2bGcvdDBhK0pXM3BXTi9hcjRyV3ZHSjRvejVUcHlWVTVtK0NhUktOK2RWVlJONFRERnJHZzJUT0xLTWxwR2ZYSENMK3NNZHlkU3psamduUk9rUGIwalp1MlNRTXAxTWNBd2ViMkg2NHh1N0grUTdwalc3ZmVzZzlORkNvVWQvKzQzU1JOL1hpUG4wVTZ4emQ2eU13WVpHKzhVNmFic1h1c0xlY2dVZjJXVGk5b2pxZnJIdXNqLzRjeThGbExOTTR1OGZ1ajc0OXJYV2xpL1VvNmQ2NnNUUVUwUEo5blpSL3BEZlpsRmYycVp4REI5K3FkS01lMnQ0QUxDZmducnI1cXZCWjM3dEkrTnI0Vzk3Ri9FN0sra3BkZmNuWEtRcXdsMS9WTnVSTjRXRTNqWDd6byt4MWo5dGYvZ2IyZnJET2Z5L2N1RjM4UFA3NlY1blFEb1FockJzY1BXYXE4aGpZaWJGRkkxQW4vc0UzVDF0Vk1WSmM2QkpKRVZERWpWdElFSzNpZWluUlJpUFN3WXN3RUFMbm1ITU9ud0FseE1ITnBzTzBTb3B0SkxtNGJFdS9SZ09QVml0TXB1SFMwM0owb3NsTTdjSy9Fcno4QXJoSVYrRFpTNUNsQnBHVnhUdUtELzFSYnpFV1RzUkY3KzBHY21MQWhxKzJ4NnNEb2NDVTd3MXpHUHBvelJUYTNPUGhFYjJUQjNFSi9Bb1hRTkJsWkhFUWdJZ1NxSDBYTE16VHdMYmdlWUdCRUx5UEJqcXE1M3N6dFdXazcyeldSV1EzYlRhTGdsQ2JXWjFvUGNxdzdJWldSYS83cTJZdksvRzhXQXZ0WW9pUk04QkFTOWNsV2t6SlJndVJyUmhkQXVFRSt4Ry9HTFREZXR3OUZhSTZyY0JMU2FjM0VtbnVjTVV3NW1seW0xdUdxUVFQdlhpK2N5MEg5b28vSWs0MzZ1Tmo0Q21ua0dRYjRXcUJNenIwWG15UWFoOXpFZUREWU9GcVRGaEduMXhGekp6SkxMQ1gwdDZ4dkRyNldWVmRyL2E5Sm5TelluMERFaW5wYzFQVTZrZmJ2RUVxUWI5SmE2TkRMK1E3TURET3BIcUo3ekpuTitnd3VVSjQ4SkdLOHBQdklnZ2wyRDJEL3dVRDNOME5PdVlwdEJPY0tkMzE3c0l4OVJTcFFlUytPVnIvakhqeVlZZkxwVEdHLzMrcWVLWEsyNmM2dmVHeWVjT2NZU3ZuL1I3a3U4S081YzAwbG5sZkNROWVETCswUlgwakswZkdGZk5qeENOY2M1aDhOSDlBUEFkM0NzRFBxdm5ETGVQRTJUS2xzSXZGekZtOFBSNXZZSlJJV0Y4b25aWDhyNnBzWHBUbTZ1Z1NZWVpXcFhXaUtMNlQzMWFvVldUc2J3dmxxZG1xQ0J4MGRuY2lhMXBtNDFWUk56Wmo1bExGdnVieTZ6SHpOcllsaFhhTXpvWGVZK0poOTB5RkV0R3FkbVBQTTZMUlpZVVN2Q1JkSWFncnZVSFQ2bmlHRkRoMERlNjdiQXZ5MFRhMUZDaVFXeThwUXUreVJPR2pKdTdvMzdCZnF4SjF3dXZQVnFzeVMvbjJXbldpaVZXSUgzeU5za0V5Z1Q3dW5DeEtQa2g2SlA4YjZHek8yM0dLRkxTSzFpN1FBS291Z1lzT1JLbXljbjdVaVFTQWRhTEpyZG1qU0dHclBuMkF4dVlyUms1cU9kRjFiS2Z6dW9ld1IrTFl0Nm5LRjcxcnRjZzJrZXJmd2t5TFNxZkwxNmFLZnl2bnNIUUlMRnliQzNIUHNLc3JlNTFUTk5iZ1JxMk51WWVSdG05SVNKbDdtaTY1L0VQVzZIMm50ZTRmK045RWdyRnIvbEVuN0xhNHY1dEdmZWVtYmFyK2YrZzg5T0VVZzRUaTZpWkdocVRjQndleWY5SnBiUndkaFRoRTMzTFUvblJ3ZjZKQlA0YlFIN3dkQ0dpTTdlT0Q3YzFBYmI5ait5ZWMrbGVjbllNeUtORTEveklRM09lZ254L0FRTnRXL1dxak54M2t4SUszL3BaMzFiK3ZpQXdvMXgvelB1TUd4OXpmNnpnTTFFTGlRRUg3SGZmWHQySE1QTjhjNGhyZWR6bmJTeWZ5MjRFTzZNY2tBSVMwVWwvNUduakl5aVoxVERRL3pEK3JTdms4VW5QbnhjYUdZUElpdVNEbWFMM3NvbHJmYysvNVU5NmdqU3ZPNXhJdkY1ankwZU9yTmNSOU9WVGxGSHF4RDhzK2VMUTJCbG02bVl0emtERnZvSWxiUjFJdk50RVBGTHNLcXNycFlBc3l0WHcxcnV4SmVzbmpQbXo4RjJlWXlKR1N0NjF5VHpFT25uS0Mxbkswb2JTQmUrVjVoVWY1L296TVE5RXlJSkNFRUp4THJsU0pLTzlNN0xrV1NHR0RuTGVjUXpGMWxGbEdaZlhSTWNValVBeENZd0pFY3BBbkdPVHdUT29nVmhYR0g4Wjl4bmo2SitpTUx2YWhHUXlVdTdFV2lTdy9IWmkrbE84UFNCVzR2elE5RnlFOWl5Zkk0dFdDMkxqSDg1aG8wRmtTREJtU3o0L3orTXM2ZC9TYzgzOGtXTmJMRCtSajU3NFJldHM2bHBTQkFTVDUwOFRUUlh0dnozdmtDVWxhNk9HalVaMHcxVVZMNmNGT3JqenpvbGJ5YjlDZkYyL2FGd2VnR0ZXdjBGcUhHZDB5TnFUUE5UM1duV05Jejc2cC9lV1ljNjcyUHBjZXJjckRKdG5DSFBlRm91dlpvU2RpRDFxM3RXNUphWTIvcHdaUEpiWUJxVVdMNkhYNE9SZ2ZuOVYxSTZKcnF1MDZzdWpDRGozWFhxbEdQbS9hN0dseTRWMnBrN0lHY2paTmpBS01tL1dGem1DQisxLzZsN1p2NWFYMWltMHdZekVJWXprRkJFdW1FWnBTRlRrQ0F3ZXFENDgxaHEwMUMxcGU4Q3MxdlZ5TzhiOHV2UXdVNzdMS2p5ZDRUaEd0UHlEMkd0UHpTNlhyWDljOFk3b2JheVd1WW5RWllxc3dHTk9ML0hURUc5dDF6M0FJckVqMG42S3ZCNU1manF6bDdzczBTa2MvNU93UERmSTFOdTBERjEzQnNLMzZQaE1lN0dDOElMVUxmMWZoY1g5alhGdGU5Y1c4eDdoYzlic3lrZ00vZVJPZmRsLzJpKzJxQlNmMTYrRkZYVENEN2JEenpHUDYvYnc3VEF2MURYcmJ2bXQrcmlJTEpiNHR3UnFUNm1laTkvSEdpMjVvbytXaitHSTg3UGo1dzZ5WWNrUHBaYlc2U2xQVDVXaHJZNXdUYkllV3ZYTkp2UTZ4aFNQU3A1cmxXZHoyU1phKzY3TDR2Rmp4OG9xWHBBVzNTbFZzYjRkc1QrNnlsa1Rzd2JKZ01HeTIyTzU4WW50ald4UXp2ZUFQWGd3VDE3enZmZzVlejU1bm1EV084bmZNaDY3MHRGM1d6MUFqTGtlODNJdmh4aXR3RW16eC9XVTNuRDFzRzNVc05XWkdEdGZMRm1iZzVidEtiUGtLdzhpTHhaeEVMNjlqL3pIN0pHS01UZXlicUw1ajY4NXpCbjlqNXdwR1pKc2FscmZxV0g5MXJHM2F4Z2lodUlIcDAvSnRiRURxdDBBNk1hN1p1ZHhUckE5SStIZGE1OTVSYy9kVnJmdW8wRGswNS8vRThBWkhNZTZmbHEyK1JlOWRFMU9INjRjMnJvRU8xK043N0cwbmZMU3Y3dmxLajVJZWpBNWt1MkZQK3ZhVU9yRkJNSFRlTmU0RnBzSHFPUkdmdWJoWFBNd2QzTnYrRXVQRG1aUllrZ1RIN09uTjNsY1gyRmMxejN6OHhYRlh2SFdSQXdYR0RocVh1ZXJoQXd5K0ErNG4wTC9lRlM1QUM1T0U5R2pUb1VQNmg2YzBrZXFDWG10Y0FQcGRrMStSWG1DS3NXVjc4VSt2OUtqQnVvTDFHRHhOOU1OcW9PTitXYzM2MXJKbjVURHlUWmo1Q3NUOUVpaWViSFRqMnFLeDdVSEJWODlnZXVkRmIyT2FkbzZINllYN00rZXBlbjllNnVEZmE3NUQ1ZWdJeTdBMzZmRHR0U3Z0Zncwa090SlBROURJQk1IWU9jRjNaQzlNeUJxVTN6WGxTZWtyNU5QcU9RKy9lcFpvcjI2S0ExRFdvMkg4NHJFYVBEK003bWZqVVZUTEVqVjRmaGtOWjlYNHUycjZ4TnhUeEQzR2IrMnFjY085bHhyWFJOZjFhS1pmT0s3N1JIb2gvcGRpRHBWblFTTjR6SVVhYUJPU0NkSTU3OTcrR200YVpldlh3L3IxdDNYaXA3c295VytQSzNWaUFiVXhqYW4vcXNiYWRpeU43YmYyMzlxM3poVDlZYnVueENxNkdZdS9DNytqeGl4NXl5Ky9kYTM1aG1CU2I5LzBQNks5OWhRUm5aTXpzdGZmOHBFMjBzajYvZEtWYitVL2Izc3o5SVhzSXR3TERMMjcwNjZLeW95T2l3anVaV3lrd2tiODk5dnU3NXJEdnlzQ1haL0RnTWtBNllrVjNSWkhBNjYzM2FjZkVJS3VJT2hpMHFhNGJsdFFsaTdQVDBDcG9HQnZkUXUwazRTSUcycmNUSUR3WW5HL2pNWG9qU1FnR3NJWnZRbkZjeTJaa1lYZ3IrQVZYeTVhV1pYdjJqTndrTzJXRUNOSGtWTXcyWGEwczVMT3ZqWEg2aExOY0lYQWtyaDFBK3FCdW9USFF3YitzWVFKd2lvKzd5VWFCUEY4eUxSeVU4QkFpMXdUdDV6NUN3amFxZ29wdjVTd08zV1dMQU85Y25CaVorYWFmT28vN0lKWm5jbktYZHhQb1hVOHhkaTBXeWRYN2Z2a09wUDJKVFlFeDFKYjdZSkpDSUswOEw1MGk1RTJhRTM0OHN2MnltMjJMaDBjdVlaM0xrMGtnSk5iREtTR25tWWRiY2labHE1bkR5ZWVyQzVoY2hRWkhmVzlhK25Eam5iUlJ5RG9raE03S1lnaGgrYXNGbVZyTktSbTRiWlR5QXlqZFVXa2xaVnQ2Wnh0SXRvaFVPZzRPMXdaSHB6dUZ2OTFHNlpIcE5MalpKMFNkaFROVjNPRTRjR0xqYTArTWJDNnAxc2h0QWNHVnYwdngxeTFuK2JBQU8yVm1LeFhPVVJqNzhoYXJpRnZGOTNQVWNjU2FROHJ6NUVhZ051SDliM3pldVowOS84WXhqdk9lVHMyQ2hCajZDMHNzanBkd0RlMm43Y3hsTDZjZ3BocGxUanViTTNOOEpXTGVSUG96eElXcVI5U2ROL2QyaDdOVFV0SXlKRnBaeldXTm1BZ29YODcxVmlHcmtwM1J3MEx2RHdHYWlTV1l6NW80M0R4d3VrL1hyYnlYRjl1OTQ1U2h5bGFyZDczL21iMzFMMEhOWnowNmxGOHRJajc2Nmx2djJpTEc4V0x4Znc2SFRpcFk1NjJWUnJMRlJwd1lnaUJvaTlzUzk4OVIxS3REaTVKVzZDdXRXM0NrbDFiUjBNR2lSMWR0dksrZ0k1aTJqODhDamRjMzlYK3ZuMU42alJiZmJYYmcvZWQzVCtyUGVIbk00dWJ5eXVvLzlBZjRYSmF0aHQ3MlFWVHdlRHNRa1R6UGRpQ0xGNWJwNjYyNnl4dlo5VFlWaHZaanVvUkZ0cFhHU0pWRW9Ka0VjeGU3SjcxNk9IcnJJa0Y2MVlZWGZ4OVB1NVpyNGx6QUJNamQxWThsaTlkNTcyazh3cGVyQXpKam84Qk1KSEtWdExlNkZEcVFyZnNqYS93eCtsWW9ySk9DbjBsK0tLT1JRNVkwdFc5SUs3S1VxZTZqUTZZRnZlWnFwQzVyaWk4Vzd0OVh0L3pydkhNUzVuSmhCa21XdXJITXVlczVsSWZEZEhhNVpLdmJ1emw1ZG82bHI2WjR2UUxFZjlldHkzWjByYWF4ay9RY0NsN2pTNVpVOFBFbDNzKzZxS2hSbzJ3U1o5SDJqMi85TkNUd3VqS2JTakZEbDJTdG5adXdETDIwdWRFenhGdEl2M01uOEJIMTFLUm50c0YzM2NyUGJGN3c0UzJqZ0V5U3p3a205QTVrOHV6Uk9hR2VBRTc3bWI2WnkzVHVzNzhkVnJyeE8wNGVqRVViRXVIQys2eGs0K3c1NEZVMmRFMENJNFB2WWRPK01BYzhjVys5L2U1Njd2TkxXLzlta2MvSXE4djc1ZGljNVpZcHoyeGpPdEFFOVEzVnZXUng3alUxL3A5M0lRL1hZRlBOUENpeDMzNG9XS09zOGJabk1zeTFuYjUva3A1VlpYNkdYWGwyWkhOTDJIR01UOEFVME1LMnBhTkM5RmVNS21EU3lHN3NLK2JSdXpUOGgzNDJMM1hkQllUM3o1dlRHeit1WTE1VG5LYTZHOUsvVDYwVG1WdmthYmZzWE1kQ0U1MnErOEs5cE5PWmwrbXhkZW9NYSsrR09uVmZaUDNCSk5VT3VOK0dPTXVETFBkNXJLUFJKa3ZhWnhwUGxTSm80WU1ubzJ6bE5yNGRxVDNiV0xzc1dDdjg3N3d2UlUrR2NHZ2hqYkdwNFpuSU9BYzVhMnFrTHpTYVhDMVIrVUQ3V00vdDYzUlZkOFd6V21sZWJUMytRV201cGowcmJlRk1QU1NSV0FMOGw2ZElLTmNod1JMbStBRFV3V1U1azdSUFJwMTU2dlVTdFhpcXFPQzhZVTJNWEVuV2dxV05ZYnVSYytRK2d4K1VTZEhCZ04xdEMweDQxaC9PNmg2cWxHR09aSE8wNjM4cUQrS3p4WVhmbC94R0tlUVlOaEdvMml4MGg5ZnVPRVBIQzhmby92cUhpVXFPcSswSDg2VTlJVWd2VXJHS2dWa3FBWEJXeGgxQmxyVHh5Yk5kdm4wTmZJM1QzQWhTNHplYmF1WFd4TVFxTTVKMElVNlp0S0ZWVWg2OTJGZjRhYlYvMmJTckRnaXZaTHhPOHJZZmIzK1NodTN1aE0vVXBqUnRTbjlpaVZlSy9VZnQzemtvMllWV2FlQjJseS9aWTJaeUNoUmJXZVBoTUZtR29yVXU5ZWdFcklRNC9FLzlONUhmbThyQ0pQS1NKbzZWb2tYcnBjOWxKbll3QVZ1SWdYS0tmMndla1BKYXNqb2k3RnJsd2FaTWc4WGliRjNsRk5acWg3Tk56b0U4ZXdTUzduWElKUVEvMExQdjFCT3AwdUNZeng3ZU96RVJhNHd1L3NNbWhxNFpyVzJKTWhXa3kyTjBUV2psTWF4YjhjUDczU08wTE82WUs1djRYRHZyOXovcGxIYU9LOER0ZGt6SXhhM2psRTdwSm95c05VZnN2LzVSeURvcTI0bmFNdEFKbzVqUXNjZHZYTXV4aE9OSWw4Uk02ZnNrWkRNSW9LZlRUSE5mM1pkV3IxTEczUnNudUlGNlJQVXFUejdncHo2ajdqS0dGZi9PaENOMTNuQU9lL25YVEIvS1BQRXJ6azZPaFhuMUduMnpHR3JNSnY1SjkzVncvMVYySWd2bW5MbUtXSEl5bmltOG5HNEtvRzgzb0tnYU1sMzBoZTZrZjlZOW03Zk9lWXBueWJ6M1hSUU96dW1WdTM0ZGdVRGV1UFJCdXRPRTJOUEs3c3pNQ2E5cDNGZXZuSmtBRXUxYzZNZk5WTmg2cHBsUG5vVFY5WjZJNmVvMjBqeDE2ZmZ2RmMvNjhVcjBYZU9OVWRLWCtFc0piWW9MVU1UQVFwOGRaWjFBeGhmdUE4V3ZQYUlrNUNGcnlXb3RJb1dxRXErdDBvVVZlbUFTOHBwc3hFUVNWWERjcG9VVU43UGU0SnhWaDl4SWxFRGViVnVIbk90QWR4RjQ3VlNFWDFZYmZYekpjRDVhT3NwSjk2TDVRdzNJRUFDZG93aldXVUNLQzdYdFFYY0hCd3BQSktQZ2FmRnJVTUMvcnl2aEF5UXRocW9XL3pkc3Z4T0pja0ZleEFUQmtDdVFkYnBrT0NLUkRoS0VqbUtRUWk5YnR5TjN2Zm9XSmlSTjU1WFh1dmppQWxPNUkxMCtoMk5vcUI3RHpnNCtxQnRnQUl4R2hDNjdvVkQ0d3VLaFhCS3kyUUhJRGd4UUFxaU5ZZmVZSTZaSTUzdmR5ZDJNdGNjd2xXWk9KWE1JbndZRXR3WWNRQUdHbTRncHNMNk0zcW1GeHN4RWxMdVJEKzRnckVuMTJqUXdWN0NjQVdFSElJSUtZcnoxQkd3Z3ZmcW1CQ1M2NnJ2cG82MWphNHdDUFFacmljNkJBa1pkMTg1dFcvTk9TRHd5enJZVHNERlhVSi9WNXVBYUJNcDh5Mk5KTWtzaDF2SENwQXhYRGltU0F6V3JpWWVWS2k3aXBHQjVmRHNqc1U2MEwva1N3eWRMNnFTUThjYXNSSElCQ2NaUE93Q1J6SHUwZk85MkRpUWhxMGNqVkNLdUNrRG0zVGhNSVlGRXJZbFhaY0I1UEl6aFhVNEl5WENOMDlocWJ6aEJnV1dHbWdrY1oyZ1pwVko3S1FJRmE4bHVwOG93S1hpV3MrVmlaNVVTaXZHMEVHS2xMbWducnc2Z3VBaCtvOUpKS1ZxUkV6dklRMldtZ29RWXBwZ0t5K1dobjFla2VaUklacGYyU3diQ0NRSmZ6cVc3cWRtSTNLVWU3aTRBWVBUNTc0NWZBV3hPQUFSVHhwQTR3WSsxTXVZWEcwTThWKzl6TFczY1BXdGhwVS9CNzlEazNJMnhLajFzUEhXa1FnSTE0L1VFMVpVNWYwdFkrZUc1clNWc3dEelZFWndhOUN6akJTZGM1emd4alpUNjNaYVFHODUyckVLQVUzZ1Jjb2w1a2RMczkwZ0UwZHRvcWVlKzN6QmlDcGVOc0ZGcTdGdEdSa3lCbGxqSGwyblJ0dDN6Z2taU1FReDNDK2pLMWJaQ0FUektBMUV3NUsvYXM2WUZ0MEpNQUZidUo4bVByUzM4OHcxU1dQR3Q1SXdOV1diMFQzZDA4YUtwQmxPUGUrUzl6RHlwTXZSWjV6VThUQjFrQ0d2aUJ2YlBPTDFJdzFjaGh3eUN0UnhXQ2FuazRacTQwcWVIYjFZdkY4djFXYVNIaW5HWUpJV3RjdXg4QmwwWk80TGRkeWt6bGlpejJZYUFFNzBvYWVndFMwTCtYQ1JGcGF6M2tRN3JDZTBzQXc3SzZXemIwazRpYzR4RjhpUXY1YUVXOGwwVnpDR1U2YUJPMTdEdUR3SGpXYWhCUkQ0UnVNc29tTXNMdlNJZWsrMDZ2cW5qbUlOVGVaMmxud2FQQTFPWU0zem5qWHhYczBCN3o4dGNUTkpEdkJ6RGtmeWkrNUU4VnJQcVpwRjdyellTQndybkpNc21WSDA5Q0NtVDh1d2JIVDBsU204K0lvZHRMSmtrZmRWQ2VyRUtHak90Nk5oWGxnM29MeWM5OWtzaksxRkd0Y2puclBYckJuSmFsaVdUWmNXZjVKR0JGTHFqeVVPRktQdGtqT2NLZDMvVXA1VnVnK3NHa1Z4QURkNXJENlhpYXdFR2tzd2htbzAycnAwYjI5T3JLL1AyVFhIWUFjVXozV0RBYzNqcmFMK0QwdklXL3o2V041S1pMelFaNHkrZ2tETUh6WkEwREVVRlo0SDRaZlFHK2huWEJSUDlGVkdKOFk4dWFHdlRzZlNvZFFycTRUOGhNQmJYZXFOUjhKUEVWMExPVVJHMFp2QUJqK0g2dnFPZFdCb0dFTjhpWmgveldMSzZ3bTZjSzBmdjRHWWEzME14TlBOa0hyL1Vab1pYRitIV3hCNWU1RmFML1JqdnE5d2xyWGpNcEtKRmpabzlJTHU2c0oxekZOc1d0U3REV2FFSGlNK0JjbXNkejQxZUVaTHhrOHdGQktTODJHWitkWnNWbDAxTGErS090RThXMFdJamQ5SnNqcHBmdjVSZExRbzRhR092ZnlIMkJXSVIxVkJodHNLY1J0STVnKzNqTy9ZQks1WkhsdjJHVjdUNElmVm5aQzdGdnFMY2FldCtWVG80YmdCOG9YKzM3bStMTTllVVBDQUYxTSt2bkVXeThiMDF3Qi9tSHRML1dVNHRFMGUyWFZmTDdPVGtJeG45WnkzeDFzbEtYK0VuR0d5YUM5eFUrV2pOeDYrK3FZR3ZYZ0lDYWdWUEV5RnpqVWhoUk9WZzV2TjBNRk5FdXZtZncvQmNUcVdPTnZTRXNmU0YraStxaEZnei95N0VjYWJzdmVsdklhbnpyMlBYWjhqRVBTWE43RmxJd3lOZVVNV3BBN1hFNDQrOTVUYUE0Z2QvNWovY2xYVE5ML1I4Sk5aVzF4UXlHU3dMZ3hKcTRJN2taVGhET0VKdy9jaUtmUW5HT1NyQXVDb0cwdUtXNll4L0dVQTQ2Zm5LQi9kUHIySzJKNk4vZE5aMVB3UDBPZXFiTmVxR2VkdGVMLzQyWXlEdHdac21KWFl4QitPTVZ6T3B3YnlXbjI1R2l6c3lzaDkxM21sV2EyZFR2UExJRnVqUWtEUXBXYWpzTTRBV2wxMEZEVXpDNS9ITndmY0NJalBZTTZEcFZqYU1MUktvQ3hxcS8wcHZkbEhZK25zS28vRi9NVTUreVozR1dpdmcwSlBGNDFNcTBJUS9ibHJ2OWhBemtYalRYS3VPQjhIOG1kbEJqREQrNXNabGozckhWWVo2NDJncGhTeW1lek5KcnYzbDgrOXlONlMwTG9SZU9PTGdHYWRSZHlZWjBjbWRVZVdITll6WFpNUEhhRXJRMzkrQURpSkJNbjI3T0JiODJJcUVML0NWTkJTRUNGOUx5ZzdlY0RwdUpGcGlINDdsR0EvMHdRWFZKY2dNbEJWU0JZMzB2Y0lxQmdrUlhGamFRQUdSdWFNSlE3SEZvaXRHM3JJZnAzVXdJZGQxUXVYeGMzOXZvWEx1UnA3ZjR2c2QrNUxWNFpnMmRnWVoxVkhkVGJjUlNQblc1cmova0ttc21NT2hjNXN5enBBLzdMaVRqOFduTEUwWlBGeGFhaFpDUVoxa1FuNnJyR1NBc3MzM28zMWdtbVRYcW5PTU9Mbkx5dmhqUXpKb3hlTEViRWgyQXpsVWhkWjhmT1hzSjJGaW9HdjhIV0QrUUxmM3hGUXhvbGJqejcwY1ZKRWxURzhjMHc1ODVYd3kzU0FvWm1IVTZvYjFXT1pkd1NESmVqRkVGZkdZUHBHTnR2RDdETHdxOERjTVVYZXYzWmR5NTRqZktYMlViZG9tYlc3V3Z6cHNlakkwUDNsN08vWkcxbWtiUjgzamlFazg1MXJPbHgzSUYzandWWStHOVljSjdiTVhrYkhXUTNzUmZnVmpYT1VqWE45ZEcxRTRxRExobXlXTmtRbUxyQ3Z3aldkWWZuOGwxamNyMkx4NEk5MlA1UFJQS2NkanI1Y3pSYXViSUdyR2RlVVI5YlEzODhSYmlvTS8zM1p1YTBzOVVhMXd1Tzd4bkt4VG1YV3Y5VmNHeVkyVmNyNFMxblNuekc4ZGF6d01tbm9IZG53N1B2dGpxcWswbVpzOE80R3BITkRsL21KQklBd3o5UFgzVDVmZjBCZEtPWldjdFVHL2hLS3RiTlBEMDRsWFpKVXZPSFJ0alFJRW4zcG1NNzUwaE90WVU2OW9tMXVtWWhabFo3cUZWTGpHaytSQzhScGtBVEVIcDJCc1hHSlpBYlZiajc2a3ZGb1dBdGptN1c5RmJoV3lwZ3ZGcXU1L01QZzNvYUI2Q29SeG0yU1o1ZHdOSTl5NGNYeThFb2tPMEVueUJmazRSUnAyeFAvNEdGUWZLOGJLUDh4WEJreVhjdkZWUThOaFk3bzk5RGNtbnFxWWk4K282bWYyNXJpb20rdncwc05QNjNUQ3lkU2lDTnNzZ2FkWkZiVjdTNlQrUUUwMDRldTdIYzVQNXcydjY4aFBkR3paQjRNa0NZOUpPbXFaZStuQ1FzOWpVOW9qaU1zU3F0ZVpOS0lMbUg0V2llRzkyVTZlRk5Ub0pKN2tuTTA5UTV6M0JXOWg2M1J3clhGRnhwWlAvZHZRWkRRRk5xMjlPTXdrTDJMdFFoOTZDbUk1bzE3bTBURmYrN2RFejBGcG9IT09za3NLRE5VSG5iQmJESVhrY1pNSTZKWUl3WVYzR1VKOVlrdDhkQ1oxSm9GcnFVU2pMMUQ5N3pGS1RzNDRKRzBrbi9ZQmM4UDBrOUc2YU1rZUYxbkh3SE5YbmxSaWg0WUpmT1U5WlI1M01ZalNpaVVjcTNSODk5ZE5vSjRvSlM1bGo0amtWNDE2SVRhbXBTdHZYSG0wOGFkR0h1M0dPMTh4U2hBTEJmcjVXZ0hGR09QVzNvcngxUjllQ3hMU1hha0Rta2JkSmVVMUtVY1Q4dHRTdTluc3hkb1dqWitiK3hhMnRrZmwrbm9MSXhPcTl5aHFGTFdhZnZ6NWpxUjZDRHgvUFhVNTVZcHJTelVIMm52SG8yMitPOXFqL1R5N3k3NHhKNVNtdVoxeldqbDlmS05wMGl0OW1NYW83MmtVZG9yMEpBVkxmTEkyZzhmR3ZUQVFrV1NWdTZST3E3YnVhTTUwTFZNYjRpaTNnaGJFKytTS04rOVJrbHdBNW83TU1XOWEra0hFaFR2T2s0dEE3UUgyYWFySjFYcjJSc3cwQ0NnbFV6TnZqTlNBUVFlSXNQZnQrYTQ5ZDViZ1RTZ0dJVS9tZjBTN0FUclZHeUpQV2ErL0FIRWtBTUREYXNEcGJPT2JYNUdLem4yZWd3enRLYTZZQ0NTem9Fd3hLMnRFWWxNQlRsRHBPSFJBSUtLQXdoNjRSSW5GbU9vcVMxRXc1b2NQaXJ3WVZ2em5SMkxvUmN2UG16OXFJTXo4V0k1dHMxaGFBbDY2QWxoQkFTNVFPTlRONC9ST0s0VC9BZ3JTTThrTUg4azRuVThWRnpjZG5FNGNheEZvRGJYL3VBbzh0bFZ0SU50YVZ0Nkw4bmV4dFUzVGNmay9GMUhacGV1WDkxODkvcWJDK0Z2Nk5jc2RkL1Q5KzE5YUU5QU9URnIyVVFzQXdsQjNtTEt2SHRRL0RvVEs5N1g3K214YXVGOVMvQ2FRY3BoZTczMU9SRklWZGlLQkxLck12K1BTTXhvOXJXNXVWOVZZL3ovcVI0N0RFcldCL1NqcXVtTVJUSHVEbDRTRWF3V2tnSUdhbEMyT0ZVVkVoekNBZDZ4bElLSUluVFg0NndTek5tQVRFZDEzMC8wRmx2ZGpHcjFuZ1NKbnFvMXhMZTJHRkVOVjMvQUE0REU1S2loUWY3alBkT2FhRk4vSzNJMnM5WWZpNkpWcW40TVVpVlNuWEZ5VUtBbU5CakF2RitOTUNJazNTODFKd0c1UmM3dS8vZmxZbGZEb0JndnEwZjVRVjl1ZXhBbkx4SFFhS2VSWDBKeUxWRUVHd2tqYUw4bldtb2pkZlloT0Q0LzRPVDhBZ2dhVHFiSGlJbkxqMFZIWk01cVZLSmtVeDRRVWFUQWlJWGE2YmducE90UUlYSlMxRWQwUDBWTjNMN0R0Q3ZsNXk4S3pLZjM5WlpPL3piQitjSE03QjNSN1EwUStDTVFoa2pKUVl3QVo5Nm9SUm5GWGdSMnNpM2JNSkJuMHV4T2J5Smxhd3E1VGJKNDhQYzVhZXZSV0Zja05MWkFtSituQXcwNnNWRTQ1bkRqTFBGOGN0ZWEwL1lndzl3WlMzQTlRZStCU09pUTBuQWMvY0JRMlhqOUdpM0dlcUtydEdWUzFYTzdLdVBzdWY1YXYrN3BmejRUNjBMUS84MXR4RmhGNTVkYkk3RHp1aEZtblZGMlZReWZUTE1MUDVLaDQ1TDRCZjVkcFZrSk9Mc2FuLzJGcFJXMmhjdk5OMEFZYm15cmh0QnQrTWh2cWI0WTY1VnZZV21NMmhVQnBEUy84bW5NdGRWMWVHZnNBMTJZcHhUeHBYYjFBS2tRdUlUdnhkRDV1RHo4R0tDL1Y0cGNlTUlxSlQ0SzRtOHQvYXRseTVzZkZvOTVUT1dmNE9CQ2ZlQUNUV21NOVNzRHVScE1ZM2hFNjgvMjZlLzJ3WmVRS3ExNVc1ak9iNFduSm10blZ2NmczTFZHSW9ITXBzL3FnS2Z1ajN5UitiNEJPMDNmT1ErL0wwWG9Lek1DblM3TVEveC9QQzlJcFFqUE5DTHQ5c013TU0wZHpUMEpWdFV2MFNkZDR6ZmhBd2prUkdWZ1hVQ0VsNHBBTWd2VWFGZjZQWkhSdDdjdGJZaVVBVnltbitDS3d4SW1nZUJuTWhEbzdUTGQ3MHNWUGVjQ29ycDN2ZjVIZWVwUm50QS9QM2F2OFg5YWVXcjBLem1GdnVJY3ZKamIyd01OWWx5UG4xZXU2c082YlhXWExZYlM2ckZXdkx4aXFOcldqREIxcG5jZ1VyWnM4M1IwbGNmVGxLOS82M0tnUHltbkE4Q2djWTJTTStvMWtFTXdrWGIyeXlQYU9MZXVZVmY3OGJQSGF2UzBIS1k0ZmE5ZDNoV3ZnaWxqNFUxSi94OUV0Smx0NlRFWWFJMHhsajEwU0VwVFk1MUNRTUxzUXhVNzFhVlFsWmw1TW1rZnowaTVzeFpCMXg1OU53bFlhN1BjNzZhU0hNckVJUFk2NHZTTzVzRThPQmk3UmNQbHZSNmFKeTVScTN1Y2RQUWVxWm5IK0w2aG5PT1V2S0pSMmwwTHErNCtKcVIvRUdGV3ZCZWZGcmFsblozbHRndzZSSzZKUWVGU2Y3TEZwV2s0SlVVcFUrc3VGUHhiOEF0cSt1Z1A2cEt5L0Znc3dGc3A5NytLWXpDaVFWb0svQWhNbzNBRTQ3c2ZHNFUvMEZLQzJZSTkwTTJVem5KOHl5RytuK0pia0hQYlROOHBlcjM4REQwamVuY1VpSVVqS1ExNUk4Q1RTSUpkZFBiSXloMVRUKzEzOW0xaTZSNll4dFkxSDI4SWx2UXkyOTFyN3NMZnN2WHJJZkkrSWhlRFlHOWkyUmFDU3FldXFvUTdXOHE0Um5WZFo3c3JMRThVT1NPeDE4dmxlbnJiUVorK3I5VUJYWS9zaG9nUjJ6MysxbExxbXE0cW8rTThqZnZsaG1NOTluV1Bad1gyOVI0STc0eGVOWHRYOVk0ejk1R3hROHBqbzdLSEZjVXFhM3RSMmJGbXFxSkJXNUI1VDFqUlV0ejZIVFNkRVJtR1dZbkhWbUZmUlh6b0tId0tJdlZLVUxBTWJQYXROVDI3cXpjZElhd0J6QkxVZFlpR0QrTjVqUGVReGJnaitEZ2hVRTRwaUwzQU5odHJIWlR5MENza0REVXlIZGVZUzloSXJwSWk1QzB3SWUxQkpBMGNVOXNCUVh6MWl2dGdZUTZIcFVPRndxR2c5eDM4UWRYWEV2MlB5OVA5V001SXlidCtHRWRkZTNYL3E4Nkg1dmh2N1F0aDFYditnUjdrNWxoWWg0TlNScERVM0RiMTNEWHZmejNLd2M3aHhpakhUM2liY1FxeUY0c1pVSXpDTy9NTWp5Rk9pOUxKTkRWSnhPU21ubkhSbFY1YXpmTlk5aHU2c2E4VDZWRlU2ZElUREtCSytnbWR1VmJhTmpvbllvSU1XdnFPL1JyellmVWpvOGpNZXZIVk85OXlkREw2VkQxT25QcC9wSkhuTWxuc3ZqY0tUdGVLR2xvTm5STHBiSVZyenBGeGRqOTdDSTdxV0N0VHhxbUIrWGhGTU04UEFQR2ptTUJGWENadTNKUGVROHcxckp5NHZWOVJreFp0NmlRb0RXZzFvWVp5VlBWaVNtOVBNNjMrdWtHUzF3Vkt4dm0vUTBmL2RpejFPcWVyaXoyOEl4dVA3dXBNejF6YlJqTHI3ZWpQM25Oa2lya01DcDQxM0hSM2RXOTIwTzhybmxZanJhOVllcy9tQm5RWDIvZDJGS1pkeW1kdmQwU3lIQXhLMWZIOGkyNzdmWFBBSEw4TUI1UXc2RzJwMXJ1K1RnZ1V1TVh1N2RpdkpIR1pqTzFYQ0gwM2RORm1hZUdXSXZkNlhoOFJKdmhKU2QyazMvOVVQZ0o3NWo4Zzdzc0MxVEcvOTFuRVhEN0YydHdjZHkxSDc2V0ZIYTNRRXUzMHJ4ajN2bUxzS2ZCWjRBeTBFQ1NML2QvR1p3cStBWFkyanVYRXdTMUVDSDNnWEJjcTNSbzB3U0JRc29XL0FBUFhoTE5tNks4c0RtSjRjOXM3SnRUdlJYc0FpcVkyOHh5Tklnem90VlQvem53YmxqWnl4d281eHh5Uy9mMmI2SDFxTnVqcEF6UlY5Z3kvM1QwTTcwVTBDM0JJc2U3cWp5ME8xN3dQRUUvMmNQaTJLaHorMkJ5YzkrVjdOZmFQSW1udXFXWEJwTzVmeW9WcnROc25qeHIzc0Myd1RHcjVJYm5SRCtSeUliTnVBSnhoNTdkdmVvN0ZQdG5jUGE1Q1JHdkQrVjM2d09BTkdXcEpSNCsvQW5SVGVRVzB3ckdjbElMMWRPZ2RQa1F5cnJTRW0vUC9qK2M1OWRQT1czbGRtRjlxME1IRitOTDdnRXJRR1ZSNmFQMDZYMmQwdXIrSkwvd0h3S29hc3YrWEFJaXlTSVY5ZWgwRkVadThVMjhyK0VvSDdOQkpjWXBCMVhGemZNUmxOcllRK3U4ZW4yQUltQjkxOEpMeTdQU2VWVUU4ZUZpM3UxSEhGVWlFN085NVYvMDdzZFB3T2w3UVFTK1kxNFIyRnpiK2h1Nm03ZlB6ZCtaSk52WDBYMDZuYVovQkczTjRWOWpMTElqSWJzVzZzeGRKc1d1ZU1xOG9jM2pobVFId1l3QWZmV2pINFFFSVdYQmhXM1Y0S1Z2Z1JCalU0RDI4M2hlTXlGWEVnL3ZXdnZVQUNqdEttVG8yck5vaFhaZExEVHZTS25uSW9qM1g0RDI4c1hOc25hQ0Y3MWlidDlMQ21KTE15NWFPTjRIMHRNOU5DNVNCS1lLdWVHMWRabGlDS0N5NDJiRnVSZG9DZG1MdUswdWk2bFNZNXcwWGxKMUdTckRmWnVvRTltS3lPczM1ZTBNR2ZJem45ZWRUVFVaUlJiKzRzL21DbXhVZm0zN0MwdG50SHNOR2RPZ1hVMUQrOStlN2d3djM2K3p1MnovdlhOL2ZKUkx1VjR3L2UrSGEyMzVmdjNyckpMLzdOdnhNdmxoNjRkcmZ3L1hkdHp2dTAvRFQvNFArdS90OEY3dW5oOTB4eVNQc2d4eHc4ZDNudTNTWDVjSHJPbE5qTjBEZitqdHZ1Mzc5UGRyOUFTUHc2cjRXZjVSWGZPTy8vdWJDTkVyV2Q1L3ZYdGZwTG92eTNXdHg5KzBPZjg1MisxZVBEQkpHY1pUanYrSjFUQzRSbE9qdVgraXl2L2JyalB6bXBYdjBBeDVGZFIwdmZKMUZkLy9DbDJaNTVGME9pM3hQLy9uRy9jNS8vWjNIQThqWFNSN3RFand6Lys3elhjWXV3cUJhaEd6dHZhN3pPZkhEbnQzMWI0Q3U1cjgrMzdrL2ZrUkpsQmQzMy82SlBxVVJHcWYvNmtiSmN1M3RFais3KzhaOXZsc25Mb0JyLys1Yi9ycGZmNzVibi9KWGQvUWFaSGZmL3RmL3BoOGZrd1A1Qkhmb2UzSWhDV1V2U2VTMi9QSjFuY0xJYzdPN2IvemJxempndUZuUE9nNmI2L2psbmk0akRSU1BrbVNYdTJoOU1qSzVMTis5NHFYOTU1MEgzU3lqQzRJV0tEcWp2M2l5WS9uclBzdlgvdmZYM1NsYTR5bmlsU0hVNSs5aU4wckliYlJhV1AxT1BxWnVsaDEzci80MCtyR21CSWNYUDh1aVhkTDhNb2ZaRW04Syt2aXZ6M2RrUStqSW9wZ1pXYjJqNkRyUHpWMjRDOUNGWUIvQkhJMkVMR3ExaW1nTDlxbnY1bXMxeWRldkJ4ZVc5ekk5Nk1pYjBEUmYxU3picjEvSjI5YXhHOEZ5MlBESEdCMnM2Z1hyMXdPK0xzenpOUHYyeHgrdUY2OS9PM0RDNzI0YS9RN1hlYlpPdk5jaXpYL2Z2UVovK05IcjJzTm5wYnh6UENySHNZdFROeWR2OGRjbmNzVGpLSG1zWCs3dGtnVGZYaThTOHlXZHBQZTZkdlAxV0grb3FLMmkwaDh1ek5hZjd5SjZrb0xRdytmSVg1OGlQMFgvZkRzSXY5OFA2U2w2NHhnUHYvUVJJTjhrd0lGQUNiQzl1NjNqOG1PZGV5R2lyZ0kvNm5YdG8yUHNzamQ5dmt0MjlBcThuNi9sSm9hN0xCL0J5TTNLclVhN29lLzJPU1pydDAzeTdSVkozZGQxa3V2ckh5VlpsMHQwUi8vOHZvZVFESU0rbjlKNDU5TmJwOGpieFNCS21MZTEzOTVlbDRnaHZib2lHTDJxZlNkMHdScml0LzRMTFkyL1hxNGhwZ1V5a0YyNlRySXcrcEZYTjVUVkhuamNFTTZyZXNucUNqZU5scGd3SHhNLzNVVkpma2xHTnpDN21wY0piNU1TUHh4OHVaR1psVUxoWDUvdnl0eExTaXh1WGpIU2VPMUhMcDZoNTYyemJMYnowVTdvYTljM1g2TjgvWng0U0c2MWQ2bnhpSkx6Y1lUMVplbmFvNnVjN3Z3TERsckt4YjhnZW12Sjc4bzkvZWZkZG8zR1huNlBxSmkrOWw4c0RhZXYwZTQxeW90eGMyRHBhM1JBQjNwVWl0Y2d5dkxYZ2owVVpRb1Fubk1hb1prK0o3Q285clJpai9WRXE1M3ZZeEpYdHplcDc4YUNzeHJBZTNkZWVmZTJaMUdRcUVuRkhjY3dXaWZsb2NUZjZEdElWODdkKzlFNjhWcWZSaG01cDE0ZEpGb3krWFVYMHdXQ2tiNG1qSHIxR2xYZnJaTmM5ZWtlN09CNmpPNHFoZEV1TGZsT0tXUTliN2V2eHJYUDFxOW95Wmg3RHRINnVINnR4M3BjZzNKWW1CaXFZSERYc2YrNG95ZThmd1B5SFVROGhGQS9laUhXQzlDZHIzdTRacjliKy9wdWwxL1FPWkxkTVE1c1kyTkYzWHEwSTRtNjJRVXF4cjhaZlprVzRsK2VJTzZuRnU3Ym45dkw0Y0dMdllNejBVSW5XZVN6Qis5UTNWZW9HZW1zZzNGYm9tZmNtWWNZKzJxRVd3Wkd0cWx2U2NlYVlRaGtxY0RHVGFLbmpqV0xuaU1wdG5FYUZybldtMmk0RG9ha1BhdGYxRWxHQXo4YVJUSEQzMFc0ZXdyNmU2eWRjU0Y3N0VWVGRMOGljeGdESk1LL3JaL2tQSnhhcVRRMWRzZnBDL1JONFRGZmJ4OXpjelBLbjVmREg4K1JPSm9hM0Y5UEwxKzNhc0psMUxDTENIcWpzZkROVTFZYTlIUTg3THREVWdDcFptaDhKUFc1ZjN3L3JQcjV1RFpsc3d2V2hVWTZXNkQxVDhvdUMvaDVSOXZTY2IwQi9nM2U3MmliMUQrZW82OEhrNzgvZkMvbUkxWG1YcWZucituM1loSDlXQjZydFNwVGlwOGo2VTkyYjd5QmpvRVYxT2lJdXlINU9FMzVIdjltUlNIR0t2TE9YeEVOQUd2emRiTVlTLzVUc2YxREcydml0RVI5SStrY29UKyt2aGVPT2VRQitsN09JdnErT3QwYjh2WHpHdWlNVjlhdm5sL2Q4OWtvblRjMzNSYzdscjV4TVEyR1E3eitOUkl3ZSsrQkJIZ1gwYlJHdW5zUEhWZnphbDN6WndQNURyZTN2V1hjNVAwZ0ZoZTB5OGxIMFdHNW40VkQwOExSSEVwNjc2ZFBqY0ZaS2gybk5XMDMwQXJiejRpMUF4Qk8wRGJ2MlgxcDFYZjkxUHlxUFdQUDJVVXJ3NHZ4aUNSb01jYlBEaDFGVDdIaks1YXoxU1V2ZXZ0Y3Q5b2t0cytmVFdxWThQbHdzUlBuOHBxS2Z5Yk1HWW5sbUhiK0d2YlBRV3VlS1ZQRUNKUnNTOHRyZThyY2UzQWVXN2hCLytaMWM2eVE4MktaRkpwZnZJdGlUQ0VlRWtQT01mbnp0WGt3ZE1YV1ZES3k1S3E4S3RkNzYrQjJodUxlTmsvbzNCMEpScEdCMyszRWN1WUpLK1ljNFpTNXhqWHJCc3E0VnVmQjMzUW15TG93eU5zWGRPS2FRODdCTFhmeEh1U3VPVXlCWmVUb21iTkorNHhmbERKZDBtWXNIb0JpaENCaWFJR01QZlFVK0VKYnk4b2cxZ21xOE9SZHoyQ0R3bGRvdmoxdTQ5NmZhQ0d0Q2Z4Z3ZrZWVyWnRENGFkb2pqbDNES3AwMllxWVBidEhkL2wvTy8zcGhXM0NQWkl0UUJodU8vWXBCWWtPSGNFb3lKcnpLWWhoN3BzY2V0Y1I4VXRneXZldXlST2Q0aUVRNWcrajQ4VjRhUTFJbFloMUtTc2pJSWlaWThyN0MxcXIwMUpiNk83OXNtYjZ0bDdRclgreHZKM3NUd2FFTHQ3WHZ6ZitSTU5KUEE3Ulp6cmZkNHU4dWFvVHdnenB6ZUhVZEtUcHl0NC9RKzUxeXVQdi9LZGljWG1tRW93SUhqckM2bExmZVZ2SCtrbmFwM3ZmYXpzMHhwZXU0OVZQck1GMmJ5MXpzT1Q0aVNGTHZ0dTBGOWg5M0FCRlBuc2NLZC9xMy84MkVuZ0QwL0ovZUdlbGl6Q3A0biszdmw0bmU3OVQ3a21aYTg3RDkvSzhTLzJmQ1hxOXkzWWNBbnZKZjVtTnVhRzFES3Uva2QyTDdXRmtDeHRjeTRha2EwZ1RMbDZ1dmZzS2o2cktMWXJiN1J6Ymt0SlZiSVRPbzdnSGsrMy82QmczblpOR1FQai9ibDBqWVpKOHJ0bUpyZmYvZTJ5UXhyTmxrTmkvYkJOZXM3MEpIc3ZmdnY4bEhzeDcvVThOUGpVMUtXOWFEdjBubUlkVGkvandubDYrN3A1aHFZTnMvM2pxa3NXSm5ubjhlM3hEcGQrUHdYMTVuMzl1KzBNZUFqeDJLenROSCtiaWs1enRMWU9NYzMxK3pHWURMbDJmNTZJMk9hM044eWgvTmg5elovdVk2NUQ3NjdtcFozMnhsbG5Ibk9xdWhDOEtqQjBrMjh6VnU5ZVlyRzhPWElVL1c4dnRYOVY0RFA3UDJmTEkvVEFYMjA3ZG1DUVl6VnpUK1gvWis3SW1WWlUxN2YreXJrK2NJMWl1WG5aRVh4U1dvSlpTMjRtRXZPbGdxQ1VxcUdjNXdoZjkzNy9JTnpNaFVabXEzRk4zWGV5SXRTMUZURExmOFhtZkp3QVZqdHExV1BiTXBNUFdNWFh2ZGJxOVdyTkpHM2ZHeTVKY0NnZ3l4NHdyNWkrdzE0bC9QN2t5RUs2Mkt0Vlg2T2U0RW03MXVnejduQ1g3QWU0WmV6eXR2cS9kMEdnQVpRVnFIMnQ4MThFeS9hN1Q5STVsei92VzcvdUJKUjltSDdsWDl0a3hKbjRjdGU3VUVJT2pweGtiYlBhWE5DOE1qbWxlMk4yeiswNzl3K3hPbmlnQTZTdlYwOUw0b21FamZWRFdpN2lUbDhhZUJueFk1Wjh0M1AvSmVPcFZmSHEvTmlmOHZiaEdwMUZLRkRGK0xzbW5sdGJHMkRtOXljNVoxc3F4TS9GWlFYNll4RjNYN3hGOTVKMzhxMlFkUHJ3ZTR0NjVlQ2lJV0I3Z2NLcU9JZS9yQkhmendsczdFakh1aXFMeldOb3JHdHdvQ1dXVjVhN1hud0dVNTNDR0lpOVViNjZOb3F3ZFQyT3ZnVmNTZzBaQTgvQ245MVVZWWUyTnJjNzZoeVR1dXFrL0NQSGQrZmI1VjZwaGZPUjNpZkVyVmZOZnMrZEJOVDQ2QSsvdWZxeFM5NkQxczRZbEw0cHFFbmYyN1hOQ2F3U2ZDNDBqelU4VnA3L3hmQkpYc0Y1ZjZEUUhLendkZUQvdi9TWnExMzBBbUZhUHJRTm5RMjA0aWxLK3RTSE5LODhXR3V3YzhPVkdUR01kTVFjYWVEZTVXUEo3RHNHNytjRGVUUGFjLzhKbXNNZW1Ibjg2Mzh0WlIxczJXbkQybTUrczkyM3VLWW5WcWtzMTNBM1ZyNWhUOE80SGZkb2tlTy84UFhOV1N0L1JVaDJrN3VyMGNpMjVmWFJDTnR4Njk4emUzVGZYN3hIckVYZnNTTWthZnE3ZXl1SWhxbXVGTzdUUHozNDcxRW93N1ExU0gxZmRKeWEvdThnbjJuZHFjS0lkUzc2MzVEcDh1S05hM2FXQ2Z3MEZsZjJnZnY3cGFkWDY3MWZua0ExeUdrRGpVMmYvTXBYUzRod3lsSGJPK2hJNG9kZXd5Vzk1VVQ5YWQzdTlYa09oVnh2YnlEdE9XYzNnejR4clhWa25mMzk0RGNpU0x6dVN6MHhMOW00Mmx2RUNhNjN2YlFUVUtkWHRDN1ZMTDQ0V0FHSEZvMy9MSFhYZ3g2OFgvUTB3WUZiakxNZzJNcHA4Z0xYRzV5VHltNkRHUHRmM0Znb09OVDRMZy9saitlTGJORGFxOW14RFZjTGsrWVI2bmZ0Y09acTZjMHhkYzhQMm9hUkdKY1JQZmRhcjFGZWc5MlJPVHJac0hObXpXV2YrZjJQRTJDVDdDcDh5T0szays0TXBSaE1TbjY0ODFZanNPcm05YWF6SlhyWmtRM0VidWZ0YXpCK0xiRWJDTWYwMzdRMVY3UlUrcExacHllMkRSZlpHdlh2MC80aGVlR0ZOKzRwRCtTL3dyQStnOTFrVHY0bWtGdUExeCtyaC9TNnVrdGNGQVdkVEU3dEp0U3ZqdCtXUFV3NnVJWERYdWxLdlBua0p4MUNMMjlmYjA0ekVaV3Jxc1llTTZLTTRRbEd2OVc5NnZyTjZzWi9LQjJGUDNjVGJsQXI0VHE0Yi9pSDR2U0xiZkhhYWVvTnkxTE1hMDk4SWErc1N1OXowVG00NDRlcjJmMDA4UzFqVGR5UTFpdldIc1NtRnRwcjFaZjc4ODBwanVCbWx5cTcrM0dHdVlTSTVXalhzenAxOW54RXcvSnZhTGE2cms1L0xnYzBxM3RmbDllcDdOV1JoUnVEUDMwT011cnRXZitPTVVSM3NDYVVKTDZ0VjU5ZHZQdGpIS1B2dG1ickN2TWJlNGVjbytGNjNQd3c5NkduTGU1VU93OW5jbTg5VjZSNG1LVDNmcGg3WFBOL2NIcThzMllqZGhsRFh6cTE5Q1BYdUFLUUhUSmY0Nm5uN2FNbTA1d05ZSmRXTGJITVN6SkI2ZkorS2ZaSzdOYU1pKzdGeHRQYlNRdWVTT29yUzdtd2FyOS8rOGUzbmtvNStKYlNtN2k4dnBTWlBPY3BqKzMxeitIVU0vN25jL3JkcjcyeG5HU3dQeXh2SzA3dTBOWnA2dHJNMGNIbFVhWkxibkp3Y0kwWGdURFFqdEZGcmwwTW5jcTNPenVnUU05UU5CeXdiUjBianNmUlFzQWVhQy9odWtWckhPZzlYL1hpNGVoWnBTbGFXcWZoV0dPeUpaYmdtWXI4U3ZuZ0Z3UVVxejdsSjZMTUszcDlRazZUM1RUS1VqZE1jN0RnTkZGVllUK25jbU1WTGFEQ0YrMnV4dndGdDB6U2g2a3M3SGU5em9FbGxYbGZaZStiQWQxNjJpK3R1Q0x0T1RIYXhoeTYrdThxKzV4MVV3dlFWc1FBaUZTZjVuTWRwYlRZcGpkV1ZoUUhVb3J2V1QwN1BPS1JrNWMrSHZyYUxIYmtGNnZGdnkyZWdldk42SUl3UU9VMGNPS0ZLVGsyeSt6a05DN0ZhSG5pcTFncW4zb0dyMGZQVG5GQkEyaHY5NUFSTXRiN1RZalJ5b3lPeFZyaTN2cjMrMWV0Z0tXYmJSV0xGVXFvWG1IeWNNelg2NFVZbkViUUVGRkpBZFhiWll6UjVzVFUxOHRSazc5MTgzNVJTdCswZHpWZ0xpdlJVMmI3SFBPRzU5RHVYSG1xdHlUWEd0SE9XME9vazErUzBPYXF5YzhKV2dKOC92bmFXM0Q2NlRlTkF2dVBtK2wxeUhuWEpRVWJrbm0rK0kwR3hYbEUzQ1dJaGpMNlFUWTF5YXAxK1J5SGU2amcybElHeDBnRXQ0cUJ1aHRJVGEwWnNOUWM3dHpkaDUveDh5SHFxN0JrQ0NpOUs2OElGQXhvZ3pLTzF3NzdXcGFUMDRmamdrbWZZVzR1RStNZStDclNxQWttM2txRUk3V3VTYjZOV2d5bjNuWnh3dm5EaDlaU1luSjd6OWZIcUhydVVWcEJFUUlyZjcyWkl5UmRZYTVQdkFuVjFDK0VRckR5bGVCVW1tSjdFS0R6VE9Vblg4NW5USG9uMFZEY2VzSHhONlgvd1hQaDFsc29hSTd4elFvUFR6OHA4UDJJMFRwNHRySE52c3JYTjBjSU5qYk1iR2pGWkUwWkh0WEJraXdvUk1HODJYTnpwb3Fxc1lyRVpMVnpaUDNub3NxWStnYncySnRkZE9iSjN0TTFkZ0R0S1RQZU5TdTdyeE82TmRvR2I0d1dnRjh6QjBVTG5oUWVrOHZNOUtKWGM2OTVxa3Y4K1ZTS01JTHBjZUtnVllhU2ZzTnphdllmR3V0L2o0aHBQZHpxemlrNVZJWU1qRG45ODcydHBSUWJMUVVPZ1FWNDVzblR3aUUvc3JVK01ubXhuYll5RzB4ekVRM2tTZUtHeEh6YjFIWTRrM3czMUxZa3NyT1pFY3NQNUNaUlRFRjBMWjBPeisyRW9yZnVDUUlSN2cxcklzd2Y4ZDFQL2ZiTUh0RW5neW5wa20wcUQwWG45R0k3dnJGc1hQazhGT0tiSmQvRDF6dXdEaUt6b001cE9ESDB1VXU3eGZaTkVPdVJ2OEhkS3ozMXZqOUpKSHlOeUkrVmdtV3Z5dkVOczlybjRSQWhWY3ZwOVFUSzUxbUVDSkt3ajArL3BraFZLTzJJektMckhpS245K0hIM084Y3lyYTcwdFVHUVVQNmg4ZDMzVHRFVGVmOEJvOHNMQ0gvZDIrOWQ2ZVNHYzdoM0o5NHUyS1QzOTJIVTN0am1PSTIxWlAza0lFbHl3cUR4UG0wejJ4UXNQV0lmTnFNVDFnd1pvL1BKbFlQTkVLbVJKZnM3VHpOV1hzK0k4TFR0dTlyNkFQc3RCTkVuaU9NY05GNkJQelJIQjZDdzY0MXU5amIzbHp3eXZySnRWekhkL2MveVozcjFXZTUvcXV5OWpKMmZzOWlpRDNUQTFGWmFyTktKMlhYSmEzaXArTTR5ejQ3Uy96S1Zsbmg3NzJ6bit1SzNlOC96bm8zdERpUW5uTnlMSCtEY1VGK1Z2c2JFVk5nKzVWTVV5dGxHclhpWTg1M0Z6NG41QnRxbCtuNFhHZE5SMXRqVVYyNFluR0YvcklBcTJyZVJOTVdtRG1xWDZiME9BcmRwN0wwT3JER1ZROWZVMk9zb3RFTkY3S2lwU3RqTXNmR1YxcDJ0cFRtSW5HWS81NTd6MXR1STNMQWR3ZjdRaklQYm03UkF5b0h1Rlg2UHNZZjBGVWJHT3UvODFsbmJoRUxVTklqdnFYZS9hdkk1Y1QrQXYrRStGVTl2Qk5uNDc4amtVWG5yWFJTSDNqeWJGT1dZOXpzT3dtOTlMZnd1alZXYjcvcGNXcW1ES3RVc1p3L2NzUVh3dTVHNkJCcHdzbDVBM2E3c01LV21KR2ZtMk85TmZGdWVMNXltZDRUenFnVm5ZUzJqUkl5eDVEeGQ1d2xYOTM5eVFwWWZiVVo1NTRvaWRZcjIrTTMrRmE2N3BIRW9penZYeE43YTZCTDNOWHh5bHpRT3RVejlERDR6L1gwcnp4eEVPS0ZVdmY4ZjVHams3TW9XOTVuS3ZMc21PUk5EU00venowVXZVMFVxM085Z0c5UkpaS0ZXektwMGM1dmtDVVY3dFVhc21uMG1GOTl0VHVadXFCNWRtVllvRFVDd2d4aVZhS3NhNUI0U215QzNXQVh4aWV3bjM5bm9MTzgxMWxTSnRyRnc1QmJQS1NSeUxTY2laNi9kc0RVakdwYjhsbjVIbVZQNmVuM3JOSTA5cG1Kb1RWc3pqdXdlaUk4STNQRFNnamhKeSs0Qm04U3RzckVlTGtsY1lYRWZzZU81Z3kyM1RwNzh0SWRyb2FlRlorbzBEZ05iQXRNaUM0L0V5c3hlay9pK3IrRWRwdkgxMWtLdERZbmxJWTREcElEU2dITTVmWG90WG05OGNrUEo5MTYyQzRpRnBoS3NhL0Z6S29sSk85Y3hoaDVieVB1ZDlvc1V1RTNkeC9LY3g3QmJEMGtrYm9nd1V0ZDBEZEo3Z0JnZkp0V0FscGw4SnptYmV6Y2k4VWxiNG40N3M0ZVdKV3ZZZVY0WTlQeEJIR3VSTTQyZUZoaEpaNUlqY3I5VHRzY2NwRDdOTk9PSW0xQ0RpVWNyVjM1N0x2NU1aZDlHcmkrekRqV2E5REJxQlZ5NjV2ZDVMbTJHTkRMV0U5azRKc3dxNUxtWVFKRk8wVTF3ZHA2UEFqMDJPU2ZpKzZrMHlyMXpMcE84VVErOGpySWt2Z0IzRk1uVlNud28zWk9hMCt3dlVwcCtrbGVDVkZRYUQwL0plVXJYaU1ZaXV1UnVvQ3U4ZjU4K1gwYkw4NExrZnZ3M0pEV3pVUFFydXZPdU5vNTVhdy9YZlZudjcvMCt5S2VhQnZVTEd0ajYwbjFJUmRoZ2ZjK3NGbkc2OWltWnVncjlXeW9IVU1OZWtQeGNYNDFMM3A5TVJuL3Z2endYdnplSk9aSXBvU0s3UXM1M1RQWmppYTI2aVl0L2RocWw2K2lHaHUvSzVQa2sxTVJ4WCt0QzNBdXlQRWdpKzNQVjU0TENDTzlBeUJMa0luU2YxWXZBbHFUWEFwL2Y0TlRtdkFNM2FJNFNueWI2dlFyN2VPeUc3YldIZEtpM2tEZ0E2dUJ5RU5wb2xQa091cllrNTRJNkNhc0h6UmZZOUdHZkVOL2hNZUUrcWdhckhEQlNqekJWR1NraE9TODhMN2NSOFgvbjBqVUVBY3FldDhYbVpNdnkraUN0d3lnK3ladWhkaWtIYXd6SUNNWHZhNTVrbWNUMlRnSnlUOFRQVmZQTjg3Um1rZFNkQmdGNVptSU9uOFRPVVdXYnpuNHZ0ZTFKN1lEbEpUVnQrbVgwMG0rVTdOZURqVm9qakZvYnFQTytkRXZPVElJbSt0NVhXODU0S3RuV1ZQcHVUdjNrM3pDbEdaMi9tOU5kOWpVSm1BT3FuY21TbklPK2w4VldCYkZ5VGs3QWF3azhsZzJ5OGRPWnhtN0VYcW1UQ09xQVhkWWQ3U2lHRXg2T0pFOG9leGJBYWpjcnViZE9ZOUVQNER1V0pUN3UwTzhNTk5xWjdwZGUwMEN0WDA3WWJqcUx4L2x6OXQ2NmEwMDcrK0JUTWpIcXpsa3FMeGFTQXFlcit5N2tYbjBxMHhTMlQ4UFFlTEtBMnAvU3dBOGJ1dThnWXorVzFiamNaMGorZTVlaDBGKzJpMUhjbFV2T1FJTEFlMXNxakFtU1RaQ3IrME02YWI0VHBzN1gvM3BWejBlQkZXT0xJaW45WEhZS2ZmZTYvTEg3TFZwc1VhTjdRQ0gvak9RTTUrTC8vemlhMCszdU4rbWdESTFkK3ZucG84Nk1rcUxDWHZLZjR4QnE0bnJERUdQU0FIS0NvczhrTVcvK1dqY1MzMVQ0SGhiWEZMMEg5dUo0VzVZdmNQUkhTYzJCb3V0eTh2R25JY3JJUWh5b0JJTjBzTXpuQTB4WTVkcWY0dnQ4NzBpL1BEUUkzTEFWVVBrMDZOa2Vram9vVXMvMzYzSnAvNjE2VFZIb3kwVkNicnN4RHVTMzBkaE1GTXdPamttTXlIcSs1UDh0TTM4dk9xRVJZSmJQQ0wyeWZWOWpDSER0MHVwcjdhaXZxVHkyQ1ZqdGlPVDV1YlVWRU50SGFvUDJEOGZ4cUtRR2sweWg1dFZnVXJ4QWpkcG1SaG9tV1Q5UGJrZTJmRGxaYU14ejdNaUQyRTA5OWpWQkRQMlRkVTAyZmZQOUlYWEh2QjdPaDY1Ris3NlB1MVlpWi9QNjZYcEFMNTJPelRzblhIb3N0MjVKZjEvdStSYVpsbkwyVWdWYnBBUmVDSEg5cWtaZFUwMCtNNlU0a09STXM5d3ZRZlRTY3d1MUI1QUJSYTNrbkxvaW5pTFByMm9VY1p5ZnQxZDlIdVgyMWhid0VGWDdKMVgyVjkyYTRxMzlMS3dUc3JwY0Jyc0M4UXpnVEVodVp1b3hyVFhtMjA5TDluMG45QUxjeVhzT2RXcG5WWjVKZWEyczB0cFNMTXZyaDJPVEhvbEwyRm1WZzBaK2ZmaldMcyt2ZkVpUzU2SEx2cThKMkFsQU9YTFpXMGx5bTJPb205bjM4RGMzNno0SWlBL0NVeVlEcHJXUGVIcUdXRFg1ZkVjNXVlRWtjSmQvL2huS25PbnE5b1RrOWpKR0xaRGNwUFduZHRNSmpmV3dvL2hZYTU4OWpmN2IydWlCc3htemVMMjF4bVRkZ1pHTzdNbW5UK3dEUUUyMjNqN1RZeUhYTVBXN1dKWTY5MEVsMkExZzNQbk0yWEJEWTQrUkduTnB4a0xmVnVuZWpCaWpTZWU5K25NMVhObFlqemRyS2gzR3NVNGEzcmtidmRGLzZaNUhIYWdEeGg2U0FuY3oyZ1BHUVY0c0xITkU3R0JvbWNiZTY3VFRLWTJvZmJCUWtKdi9NamFCL0ppZ1lyNlNQRy9LVlBCYXIrL1lXTnpGcVYzNzd0dlkvSEJseDEvdnhBeFE2MzhmYjJ2NCtweS85UmdPNFdWTCs1SWMvOWFjbk54UTNaRGZuMzNkeURBU0NmaTRCQi9SN3gzYW5jVi8vZGUzLy9uSGg1QytFUmVhK0wrRDkyMEpXSjYvTk81M3p1K1R5K0tTTTkxTjFsakFDZ1pUanFtWWtmZXc5N3ZhUlhKRGRWL3crL20rM0RtaEp6bWFHdVcrOS9tUHdnWXJnUlcxcnZIWk4xamE4VjFzY3cwOHJTQTFPV1FUSFVtY1orb05DMG5uVzd5cnVybURReWJYQ1A0S0dOZGt2M1NVWHhnWlp6Y1M4RTJiVVNiKzZRTW1qTVEwMXNJSmY2VDdlcW9jTVRMV05INHlEc09sTWdEc1RoT3dkdUFuYUwwMHJUSFFlcC9oRXo4Q2UvUW12c3JnckJZVHBLN3N6R3RlZkkxOVRlMGV4UWxTR2NhazV4Rjc2SkxGRHhWaURwU3MvT2lOTDZ2YXgxR1VlVGU5RHZHL21PeXhHNXhXUzhDZmRrVU1oZGlmNUQzSUJJdkdmRVVabmpHMnRiYmthT01Gdyt4Rkh2U3JSRHdxVStpQisvckJZZ0FxaytsMUtDN2JEVnUrMDFGa0MxMGtFdDlhT1hteGcxVEFUdE9wVUVWeU5vUEFrdHNiSnd5K2kzMmR2eUorVWZTZHQ0eEd4WEVKayszOU1FWWE1alFvQnNOUCswSjh2VFA3SU1WaXFBTjFMbzB6ZTUvdEc3NDNNcGpaSEx3eFYyVGcvYmlkRStMQTViTEdESzlDOTRSeHhEM2xaRVBmbHVQZkFvajNTZXpob0tCQjl5ejFMUlRYY3ZjN1h5elVvamoxY0w3d1RHb1Q3K2UyeXVDcUYzQjN2ODhRNUdEQU52RzJWSmdDMGZZMGxMMmQxMGxsc1MyNWZYQk1BeFJRaGt6aTMwWURpVElvdGRmWXhJSFRhY2MyY2crV09WalprSnZwRGM4Y0JFTlpQZHRUaWV3M21iTmd1bEhyZ0RzNjJIWTNrc0F2MThkTlg4a1kxNmtSOVdCU3NEN3VsZHQrRlQ2ZmpmOFRQQjU1SmhtZmNMdjJGYkJiMTNORk5lclMxems2NjlNbU9OYkJwSGVWazVnK3gra2YzRVJ4NjhONWQ2YjNrOWZQZVkrZjkvcEtiVit4b0w5K3J1YXBIQ3pUSHpDODMySVU1L1QxTkdubnJObnZXRDVmU3VvOWxBM3pnejBIVnpadSs4WEZkZFREVFozbFhDc3Z5dXRKSGRpKy8vMXpxS1h5SDFTNnVWNis1TnVINC9KL2U1SmtrNlFTQmZGUWtGY1lidEpraFZ5bnMwa05GRzRPVHA3NS9GMXNKdDI4ZjhtQzlzU1lrQVJqRW1DNUhZbkdZeWlDbU5uRHM1TmhSOS8zVkdOd2Z4Q1MvaTB2OGVHLzZmN3dvKzk3UFdOSC9rYnB2VWlRTHhSdkVObDA2VUFUVy9ORFg3c2VjYWUwcVdPNXZmZVFsRDZiZ3NFNmVLNG15S0lFUTBxbGVaUGt6RkI3L2FuQlI4MG5EdloyOFBIcTlSd0Rsais0R1NiQXlEdjNiTVN1ZkRkUktydHZFU0RIUnN4NU01b2ttK3JCVFFjWitaNVY4SjNmQVFWejl2Mzh2cnlWNmpzOVpXdk51dHlRMENCWktLNkJSTjFhSFU4Tks1N2ZKR3ozblREWlg4Wjh6UUdpSXhzTklqelhvUW1USmx4M0FQaGZDY3RYd3ZLVnNId2xMUCtIRWhacUs0T1pxeGtyWVVDUDJESkthMzAxbE0xOSsrMVpMUjUwcHQ4UGRCNW5yMHZzbGpweW1ucjFSS1VJaE42OXZXNWZ1d1JRSEJPR3hGbGN0bk0yUnREdmVUdFA4MCtlT1diN0dNRG95YUFHREpqeXdVVmhVQjJLYlZxYjJNQ1R1MVNPMlBRQ2QvbTBNTklCZHNtTldORTVId2pXRUFDcyszN1AyOXBJMzVJNDFkVXV4UGNzSExtMWY1L0MwQXBybWw1T2JuTjBMRWhrQkJCcFh4cWRQOTQwdzVxeHg3UkpQM2JreTg1cXJ2TWJ3Z2o3SHJvMDNwWjhjSDVldFRGMmYwQTVPNFJQWXBHVG93V3I5Nm5pdXoxbEQ1UkZQWThPemRBMVozRXVIUWhoOTA2VDZxVnlzSkVYVVR1U0hRQ2l6MXVOeVJuSDA2ZUZRWUgwVXpxdzliU0hoc0JVMldPa3l0dzM1emVvMmRCY2J3Uk5hVmU3K09SK0tDQ2F4Sk1LMkZFblZEZkpVRFZxNUQxTG9BSXRBTXdVcjNPbnNaaUhNT1J5L0FRd1lTMnNmK1EwWWFoOWx3Kyt2NDE5SnNJZWNzTTIyRXNhNy9nblI1c0FRSXNDMDluM0xEUFBLeDJzelIySVVacHNNSXRkWTc2Z2NlcDU0WUVkUGk5c2t3NUlrYVFhQmlNNHhkS25oZ2c5RWdNMUxUT1lZbVJWWHc5WmJXRFQ4OStOUVlDWHpENnc0bm55dHlrZmZtR2tDaHhRUkhJT2RJay9DMklyQklyVXRDUDN3T2daU2FocEt3K011LzQ4V0swS2tEYTN3VnhoMkQySlc0OFc4dksvNDlhbTZSWnErVmcyS0FsR2lIZTRhVVJKYkMvWUNlWm42QUFzays1em82ZkZsTzdaQWlDaWR5VDVLWWtMblNVRGhrQWRZaXdXNXVpZXlRV0RWQndHRlJwS2JnTWsvbW9PZHQ5OGZtR2h5UnJpMlc0cjhIcmV5UTBQM01kQW5tRk5sVEVIT3N3bGRWUUNIQ2MyZzFJY0ozNVNYYk9ZOCtTRWwxWmZnMzluQVJiME5hSFpSZGZ2UFZTRFNnUFpXa0xUbmc4bWF5cFM0YURkblZoc3JzN1RnZkt1UGphbXhOOUpPemE0SDFna1JsQ1ZrOXVjYk56UW1NM25ad0FCelVOalhiUm5XQ0VXYWdWT3FBZkRwZEpoUTBIZ3U4RWZtUU1HT21xZG5IQmVPR0IvUGVTaVAyQ0luYjUzY2JDYnhwTHNZUUExUlJMSmRYYjR1cjZXTjZDUkRvZCtGMEZtRm5wYVdFZzZlWnhBaEJXeTlkbnoyWm1TUGZRY2xleXp5RU1YOEprWVhjSmhLUG1lcG0reE9kb09wS2N0aXJzd1RNQ0dGQTYvTlMrSmROc3drTEpTYzlQeDVqVS83Z25lZTVQQW9mbC9YSFAvcU9Kbis1cEtjaDh1TjdBR1FMbldYY3k1dkpXaFQyWWR5TEY4SzZ3dzFFRWxQb0ZFaVp3dmVzMDIxQzBzMkRzc0J0ZU05UkRPcEhUeWFMNEtRKzhpY1JJbS9xcGswSlhrOWtYUHBCVGtkTmVmV2ZFakI1M0Y1a0h4WUdTMTVrRE9HWURhNnRCTWdJY05SNVoyVm41dWtRNTNscXpQcmIxT2JVVCtrQUxKaFM0N1MxYmo0WklPNGlVZ3RkSm5PbHFNcHRSbWpaWjB5SkRacmtVcUtRcjNVdmpzcXc0a0pNTklHaDlJWGJlSzdScVRwNXR0RjZQeDlpR0RxNDdXWGxuRWR0UTd5d1c1RWF0dHNPc0tPZnZla1hYZllRUVIxcFRrcG03K2VTZHg3bFRaVzFCN1Z6ZDRxalFzNU1MYTlydkJpekU5TDl5bXNiSTdpZzlFRmxPcE8ySFB6cnI2TGhyYkJBY1NLdzFMOW9Cd3pSYzZqRElKek1aRUhRYkdmTEpzUE4zc0tWci9la24rVG4wKzgvWEpRTE5neC9qZllJRDc1R3BCUHFEN3ZvMG9KdUhnVktpcjdjS0V1SGFuREkyZGh5THA1M0N0c1A5bnNlNXkvUG9JVytNZzQrQTBCNjJhZTBnbk50amRyTk9ZUXBNQ0I3V2o5MnB4UmJFL1VBY0JoalhPeEJYWHp5NWsrd1gyb3RoZm9ZUHdnNTQ5cmZOc2lnY0o2d3hUM2pSaVRldzdXckRtUXh2RkpBbU5oY043S2lTSE1LRW12c1JUcU5QdTNzTzVzTStmcGRGc29OczB6bWhNNUhYSk1PRkFjbWk4RkRpYWRhUlNjSDdnUm91Tkdld3ZaRjlSQ2RqR3YwWFoydGRvL1M4RWt2ZEF4VnNVWXh5dE1qS1gyNzFFcFUrcDdmZGhRSzJYSldDRW9YYWcrSVc4aFBvTjJtTWtOcUpzZ0pLU2drRXRjMEw4eWdzbFVJSDRZUWU5Q1pQWUtqM0ppVE85dWpMN0x3eWo2b1drQkhmQUNFSGhZT242TVlOWGJSbWJnOGhHazZBNHh2MEF1VUZYdURiMTZRZHNEaWg1REdxeCt1S2NFZ2xFS1VGWUFmbm1odVJUSGxsN3VTSDJHZmJVbmhPZnlQdEYrdFl5QncyeU41SWV6MUlabE1VSjdEelJYb0RjUG5xYVN2WVVpV1VaK1lLNmR3c0graXNPb09ZTW1ESWl3OGdMNXdlUEQzSXZKVW9NMEJ0OTcvZGdZUHkxZ0tpSkF4OXFQY3M1LzV4QWZ1U0YwTDhPRXJzQ3Rjc0NtMXNsQnB0N3V6cG5aalN6WGg4VU05K3NOZGtYTm1KOXpFMXh2Q29PT2I4dGxRTkltRExTQjBwakRpUnhXeGh3ZlptZlIxMXBCM3Z5cFh2K0M5aGRxRFdUZXgvTEY5OXQxb3pOVmJCMVBwYU5GNUFpaXRMOG5aRmJjYUpNeVcxT0FnRHdRbTlaQlRKQWkzNW5uYncrMG1lamVyWXlBVzQxam5sRCs0UG5SOVFLVXZ4SFRUOG05TjJERzNMYzYzaVNudU81Q0g0cjNrTXY3bkcwZkxxTXBrOUErc1hyejBBaUFzUkZaeElMUlI1cUhTbHBtTmlEU0FEaTBIdEtBUHpMT3ZIUktQcnJ4MGNwY2FZUUkxMzA2RW1pWjVXdjRabVNHMmxBMHVXWEVsRDFsQWdqdkhzdnl6ODJ4cDRCN2ZaNDJhSnl2Wm9SdjNZOEpxM2YrSlU5MzhGL2pEcm4rR2RCM2FaYUxkbllPVm9RWTRvOXFOVTdtTjErTm9tdHJDbUo4NE85YmVvQjlLYUZISDdZVVpxMkZwQTE1cEtwK2ZXUEh2dDg1N00xNC9LQjlMK0xuYWxFckZrMG9GNkZWTE9uK0c1VGJ6ck53WG9lR3JKdDZyWDZiUE5VL21pS1RieGpCT0MzOFhKQ3NtYXN4ZTlrUXlMNVFGbzJaTTN5OEoxREIzUGlmQkpXQlNSaExITk02eU81K1RRUUg0SDAvOXZ5K1Z6U3E3d2lycThEanMzMDYxNXJuOTBQMUtTdjR4VGVFeHBTQ1NqUkowaHVUem01RytoUGk2UmJ1YVFJM0g0TkluVnJtYU50WXNmWWQ3eE9sUjgvTzgrK3JhbnhheHJMMEQ1V3B3VzUzK3ZVclg3UEd4NTMvS24zbmNST0g3djNKR1pLQ0RqZHBuRUdUQWZVc1RsUld4QXpjbzdYL0I3QTg2YVBmTitOL0tRWDRKQ1lIWTEzL2Q3bFI3OXovL2ZkM3N0NmMzY29WdlNiNmUrWE0zR0wxanA1Sko0MEZSakNJcmtjMU8wWUtUdmd6dTdhR2hiamR0eWNkVjR2ZnZiT2k1emZkMHhqa3V0N3IwVU9QdU0xZ3pyRTRBTE80Mk1ERW1TdHRLQk9MN2NJbjZJd0xNb2FCdDdsZG9TVHdlNU1USGROWm5sTWNCQXFsd1ZWS05FOUpiSGZNeksrZ0t6MXV6blpjcnlJWlk3Rk9Hb0YrQVRBWnhubjRWTDVqZGRPOHYweTlJTUE0K21HY0c2WEdHSEFWcEw3Qm54Tm1QYWljZWU4Y0dYb3g2N2NVSTN0anJMaStEenkzWGFrK002TmVFWU5MRmlINDg0elE2VjErOHQzaDFkWXJ6MGgvMGw2dzF6c2dnOVdsdFRZeVJtNUd0U0JQakcxZ1VGQU1iT1VtTHFreGx4S0tsMi9WMXFGUEF0eStSUFc1alhYRlQ1RFkyUUVtTTJtcmYwQWNtN28zV2V4VTBXL3V4RExsTm84Wm4rZWk5OW5vY25KN1kxTGVzQXc1eEU1b2JwL1VHMk9Zelpxcm1HSzlZRCs2RldOazU5cGhtR2pBMktoRWVBZTRCT09mUzBkZ0M3RlFCUVJuOVRaZjdjMmtOdVZLVVk0Y0VNRGlIVnNOQUhNTVE3cG1STnc1NEIvdThMbGJkeHpLYUVueFVNMUZaL1k5MzYzdTVocXh0NFJpTi83R3ZGSk5KYTFLUzY2ajlIbE1PY0VIMlg5NnhvRTZGVkp1ajZTVjFmTmtUNTg3WjZ4S3lJWC9GamRyaHFaVjBWU3I0cmtYalZ5cU5vMnNSMjVtdStYMVJ2ckUyRXJ2N2tiWld1aEJIK1JubmZBVDZ0SGttKzU0UVhJZzFuTm5mVXJmZDhMNTR0M3hMR0tBeEpMQkk1bVFId0hSSDZBV1Y1d25IL0E2dUpuaHAvYWsyczQxTGVmU1B5UWtFR1grRG5QMUwvc3g1ZjkrTElmVmUxSGJ4RGdWYzNlVG1pRVFwNURjczBJZDZTelpRNGE3OU1yNGcyTnphSENqSTkrOHN6QkNrL1BWWHFvc0tkVEFpMUtnc2ZtZEpLNEtNMDl6b0NEbXphQ3QwbW4vVGFlUytyd0lWZytxTVd5ODI2VTROanlwWW5mSGtpZWZFL0VCNGRHaENsT0NzaGUzWWhoSVhyQzMwQXdMeUZpU2Z1bGFhMnV4Q1lTdTU5Z1VOUDhqOFYva0s5VEFaQ0syTk95ZmF3MExIUUluSFZiemlkWS9iQi9td3ZYdmlJMEUzSUNrOFN3YXR6dkhnYXo5ZmcwVzZ2NlpIcStpM25tT1JXMStVWU0xdzNiVFQ0dlFhOEY5Wm5nWFZNUHJuWUorcG9hQWlHdTFsM1l4TTZYK2pkbDQ0YnFHdVk4aEZ6WENRMzRIZW5NQ0oxaDdHdXR3R1lrOW1XeCt6c2o1eW51cDVhUklIeVlERHlYbkswNmFYaGQ0c01pZ2FpQmI4a0h5YTFlWStsWVNQL2xtYy9DbklhM3RRSFh4cTdGOHljdGtVZm40cCtpZUVidTd4dUg2c3FXamJWaFBvdWtSYjZ6V1M5d3FPNGNtUC84Yk0rRHpaT0dkZlBzNUhOSlA0ZkdkZ2tXS3g3VGVVTzVKTSt1N0l0eHp3akdaazNCcys1RXduT0dxYU5uSWJUTlFleXgrV1RjSXpIVW1QY0tXRHpiT3RHK3FSNjRUVDMwVUluLzRzKzdvMnlCWkFTRVhOdk5NckUzQVFzSzg2SkRzNWdvdmRaYWhVSGtRdXlxUXp3TisyK3VObXIybkRWWUt4WHFoREkyQjc0VlhzZ3pFSEI1UENmUUczMCtTMHNKd0hjVjRodXdSU0NpQmlLWGc0RDJyY3RzVW4waHFPbzFFeURybllGZ242bkhlR1BzNisrNXU5ZWdheVlJWXpuazNtSGRNbnR0WVpGejN6VE9KZjRNdUQxY3NvZUw2M2RDVHd1RWVRNncxOGZiaDRrQ2tOOVFjMThsQklNaUJ0aUN0YmdSSTh6d2xJaGtoM1IybnA4OUtibVhzbldEdUZMMmQ0Q0xtQ3BMYnNlWlNGT0R4TFdQRVdxc051dGxjVHY1aVI2OUZZSlkyQkhIMWYwWEZRQnFiVGg1ZW5HdG44MEphMmtmc0hDdXRLZlQ5NkduQlRaeDRHN1dENXJyK3VyUjF4Uyt6UFlacXUrUGw2ditSaWFlRklrZ1JSSFpXK0xIYzhFODRFTkpzR3ZpUys4SS9XckNETnNWSVR1ZGh3YVNhUkFuZDZPN29yOThCcEp5Zm9EZEJjeVI3N3hzVTdHZ2xGOHBpZU1CLzAvV2VGeHNSeTA1NEhpdkkxbVRZUUU1V2VWOFZNc1ZEYTR0V0RiZUdFZXNYUUxjcGZoWlFkaGR3SVVtcjJWNmpKWTU4UjJ0WGFIT28reWN6ZWo0d0hrb2NjYXkvbThXeUtJRmYzYjBrTFNFWnl4Ykl0RnZXaWZVOUwxbjZvMWk4VGlPWllFekJtZnFWclQvdk1BYXNTTjZ3d0c4Y3g5cUk5YVU3QUdEK1NCOTUybnpZN2x2RlBFdm82amlHdWRqWEs3RVp4SWhsRlh0ZXV3TDVjVWhzYlVSQ2V2Y2RKcURYNDdXOXFrd0JkbFBBOG5aakdCMlVzQitsLzMyYzUzNkRjeXFvVEtjOUFmcmpRWDhPNCs0ZHZrcy9TZXZ6VVJOeXRld1p0KzRtczhVZkdjZUhxYjZyTDFRMXhYcjlJK3IyM0k4L0QyYnVYcGd6ejFQckxpK0tOc29SK0JMekcvT1dVR0lkcFR4bmVVOUVab0xwR0xCTmV4V3hSeW5yaUJ0aW0xNjRET3AwZ3VwNWNjeTYxNWJMRmZOeGp4VTFOVTdZalRlQXpkQlUybXdmeTlkMlRneUhxR2RFMDRDajg1V0g2MENNYTZQckR1STRKUndOd2hydEhUazloNGo5VmgyVFZjdUZ4T3VlWitDV01kRG4yblNCNXpWc0syVjc3MWFiK3VRNGRNNGJ6L2MxeHBPczN1MFRQQVA5MHJydzRWNWNhWDU5Uzl4L1M5eC9TOXgvUzl4L1M5eC9TOXgvUzl4L1M5eC9TOXgvUzl4L1M5eC9TOXgvUzl4L1M5eC9TOXgvUzl4L2VyaSt1Y2E0cW92VGxOcDBUNEd4SzVOV3d2MndET2dTVHNTV3lSMWc2WUMvVmZPRVV4eGZoUkhXQ0NVU3VOSStBN0FqNGNrdnltWWZhNDY5d1oreGpHVnVwZ1BoWDlPNUs5Z2VnQW52RlJpVnpOV0pHWjJlMEg2WG9ZUkluc1BabmJMOGlEbU05emV1ZzRQbjZ3L1A0WXpMK0V3cVlteEhpZmNKMWwrNWJGOE9YbG84a2J5VkM4MHhwTW9GY3NrTVpYVDFCUCt1Z3I5TFpseEtaMnhST0pGNmZ3Z3pIUUo3djcyOTA3bjQrdFpDamJEREJ4MUI3Y256Rk53ZkVxS1IzNGxlZFNEN3IxYVhlSWVSMTFhUzRqVEhyWVJKM08vR3ZadGRKSGNFazdhNnJWYVpVdGkxNXIzT2JZMTRCWUVMa0piTTFiUVc0ek9sTE9wcCt5YzBOMzN1M0R1Nkw5VnZXa0R0d2psUUhWTFlwVkpxTzRjclFTelYvMTV4SGFSK0hqZWpJSWNKRDBMc1Q3R05Jc1dWbWhzTFBUMHArRXh1U1pYT1U5R0xvY1NuYVV3Qm9FWEJ0YzhRSkhBbjVId29KR2N5Z21ORmRYL0tuNkdjeWFHbDh4cmE0WlA1OEk1SDFvYitPb0ZicUVIN2VtSjc0WmU0TlcwSDRhbVJsZzJSRjhpM2h1dnEwWVk2WUZ0NGl6M1hqRWV1UllPQURCdEZYcnB2OStjY3AyY2hzYURuTmVoZkFhcjB0d3l2eTd3UDRPdTB2UDI0Zk5YZVBXQk5WWkJyeURGSFgyQUY3RFNuQnB3bnZ1Qm96WFNQdUJVU1dvOElyYzlQMmREeWlNN25NNWIzV0dqcGN6bVpkaWMrbGlKU25uaEIyYzNTbnB1MVhDdlBPYkoxd3ZaNWNWN3c2bHlCcjgyenYwNzlTTUZmMmZhV0NuM1VQNTlOQ3h6c01IbStCTTR6RlRmWnpvZjE5QWlVUnZXL0hKeW0vcGcwaEV4ZExUR2xkVDZvcFlQR1BMZXBFdnM0RXhyeDJCVHpNbVdhL1RrWTJycExCTHUzTmNieXVXcnJMSWZSVHRXUFRmcWlyWThuVFhJNVNlQjNJSHlId0p2d2FlNVBlcmdJTy8wZmU5aEgyTU1HbjdXdmQ5Q2RkSnViTWlENW1iSUhrSURFZ2ZWblowaDk3aWtNOGpzR1pHOEdQeFR3cTJUejlOZGhyK2hjZHFPNUw1VW13cHEzOUN2ZStkNXJuQVB4anpvQ3Y3ZUlEa0UyZisyT1luNzNRUkxXWXo5cUtnM2srQUNRRGV3d3J4eVRkdHNOZW43SDMxZGpGb3JSNGFlNXNPdmJTTmRtbStNZmFVWjh0clhsa0Q3b3J5ZmVHTXJCZzVLZUdlVE15YndUOEg4a3hzR2Ewem45SGk4UmV4b0ZRd2t4WGxXaU1IcXphdFg0TEwrU0t5a3RadE9hRVFQdjI1UDhWM0FIMDBxWUtRL054djlrZjJUd3k4WWtUWDJOTkFORmZtVk9LLzBHcU1ubU4yRVBsMXpKT1lOc0cvZXh4WHVsZW0xMEo3UTVlVEpSalRzQ0h5K211Uy9xKzNNWEkwYlZkOVB4YkhXbmZyT2gySmx3UDd0TU1kV2E4SEtvekVzNkQ2VDlRSCtheHFEUUczdWZVcjdnWTRXTEszbzRlY2ovVDNyeThtUzFmMkg4aXpoZDVYcFRyQm5uMzd2OGx6RlBnalBlUklNNXhOMStQQ3pwN2RJbk96TWcyNkZjMzJIbXp1SVBjMDRRTTB0bVc5aE9tMUxMMDZ1VCtKdERUUmtReHZCSHFZY3JNOVZ6a0FYOGlZV3oxQ05WdEJoSFQwMnI2bk14VkVGMTkyZytOWmlmRUZsUHZZMHpqS00vQmkvOWp6cXlXMU9sTHIxRVJML2UxMCs5MHcxSjk5RE5laHIrT1JCUDE3azhGSWtLN3l3V2RKTUhhWEUxN1JPNVA2YzBBc294d0Z3S3Z4cE5iYnlXc3c5ZnVMMkdyUWcwSVh4STNoYkoxSk9ua3h4SHRXMUdveWpoeHFsSFBCVmFpL0RLZFBHSytHVUUrb0tqMWsvNW1lTU1qdFR2WlpiSFk5K3AyNmRuU0VnUGdsaW0vV3d3OWFINm5oRklqL000emhnck8rMU9WbCsxMW9UdmU0dE54VGxUc1ZpL2EyanpERFNJMnlPNzNDWlBDYW5mSUJPQlAvYk10V1lOSjVzazhSSHJVMi9oMDlPeitBYUxBdXJjdDJ5ZW8yNlppNjR0MHc5Zm55OGJqeTVtbnJFbXJwMHRBL2xQK3A3VC9HZGNBTGNES0xlTThtdnlicnlPcVNicnYwS2VIelBWZnk2Q2x3V2JxVElqbnlSMkp6NHFhOTVrZE4wcS92MkNycVRMTmJadlljZldvZVpiZTdFMkM2Ry84OXlWUjRzZE5sVHpnVzJ2NmFpdnZ0alk5aXFzMnBEZHErZnI3dW02LzJZM3N3SDYxOXAzVXlJTjlQWHhIbnhqSzVXYitBN1M0cWxMem5qT1RXanB6K0lLeWpWNnF5aGcwRG54M2l0VDJzZjhWVGEyNmdWRERzY3F5NkpXUFhZUTlMQk1nZXRNczNub3VkWUYrdGRGUmZCdjl0R3JRWkczdjBhL2lmMUFZcnd1VG5hQWRleklSUlRzcmw3SDVsOW1KbE5YbEllSDVqVjBDNEJUcmd2Qkp4Y2Z1MTRUUHlFSjdjanJBNkF0d1RtTVlDUG1mZHFkY25wZlZxRG9OTHNOZXQvMTlCa29QMXl0MmtjSEtSR3hDNjUwUzFXbWZNZmlOem0vVzdBdEFzcEpqWS9weGtFWkovUkd2NmNjUldOaWIxY09YSnJaYU5MOEprOW4rU2gxZnNOVTh4c1VNTHJmczJObm5BVEpiMWw4YmZEREVLQkZqWHdJUU8yR25ENWZ3eG5WL1VjVXo4NXBrSjU1THBsSEZHL0ovZFNXdXV2bVN0MEJRMU5zWVlSRitzR2N5d2QxZlV2OFRsTnBzM1o2UGNtdmkyek9Lakh1Ykg2cGJxL1g3MkhyOTdEVisvaHEvZncxWHY0NmoxODlSNitlZzhQN1QyZzFycG16S1E2WVliSDg0ZzdBblkwNFc0OWkxeUpFVTQwc050aGxYcWx3SEhKWmsycHZYSkQwRzU3WUx4VXd0OWJpSE5KK0Z1VC9KRmpTNEFmRXVxc3lYc1k3b2hpUzNHUkx1RTFScERuRkoySDI2dTlXenIvK2dIOG9CWWNNTHJzbkVyMXVKcnp3RlZyQ0I4NGUxWDRVNGRUV0xOaVBSN2dXekNnUnZPWTJ0d0FPTnJMNm9IM2VndnNjNElOeldnN1FRNDJwSHc4Z2RQVGc0U3JIMGwxemlxdHBiRXpqb0VYVHpyWTVwaHl5dEg4aXZPbDN1VDdNRHV2MGRkS3ZrK3FOS3RaWTJhQWErdzlxRy9WS09VMStRUDFmb2NkWmNaL0g1dkpGdlBkdEk4eTVSeWNkTlpnV09JN0tWZTFHdlhUMnBUdmh2cldObkVnMWovSzh0cS9HaGV1WitvQjdnNWF1VFhPbS9ObHhCaE5PdTlUWlcrYlNYNjJzTkJrN1VBZkdOWTh3Y1ltbW16YWdNUnd2N2pXRFR5cjUyMkZXSTNrSiszalVHNmRQSmpGYjBlcDF1ZWE1UDJIdkhOaG01UEFLY3FCSys3TE1nNytvblhPNjJzTUdRNVhmSzNvT3ZWMG1yUDZrcDdBUlp6UmFPNU8zdWFSc3JmUUlIQm9QRVBpNm9QVDFCdjlsL0daNmZyN1ZoTnlTUjUzeHg3MGFXOTVnaG1QaHQvWExnSE0xMTg5bDJ0TlpvRTNCSExzSWZHSm1yN0Y1bWc3a0ZvT244a2ZvbVRXR0RTYTMzcFNsbCs0NCs3b1dpbXNmai9PYXZmM0VtM1Q2OWNsYXpNSXVBMFE0eVkrdi91MlZQN2o1M2o3WDkvKzV4Ly83OXZHRHQrLy9lYzM5NWUzLzlmKy9kZHA2YjZuLy9obmJMOXZEcitPNFQrWDIvOTJnNlc3OXJmSC9mdHlzei9ZRy9MM3lBNkRiLy80NXRrSCs5dC9maHRPRzRkT3FKNXRJMjBjOVRYMWJDTm8wQitoU0w4WkhlM1lqNEc4dTJsZE9pRVZHK3AzbVhDTWtkNzhSRE9BNUp3VzNIZnA0a0l5bGlVR1QzNW9sbUQzZ0dYak9BeGhVQmlTU1pLTTBlOFc3ckZublllcmZqeGNQYjhteFpHbHNuSklBaUw3SjJKUVVwSVlJeDV1ZU9HWC9EdExTTjdaZ0NBZUhBemNISnc4OC9sN1dpaSs4LzRsSjgza2h4cUljQU1zdHlPeFlER2NLdDh0WkJ5OTNrRGlvaUdNSkhReGxpODdTejcwbmFZUjQza3FvczJ1QjBadFd2TGVtUmJFdk5ubGFoZkpEZFY5MFJyd3pVa012b2N1dnJ2YUxpeDY3UzFjRzJYdnc1WDFFeGltTGgzbWREVjFoUkVKRWxNSHlaN2g0YmFBQTRPMzBWaHU3ejBrQ2NMRmpZVzkwVTlPb1BoQWtnRml1MEFnY2N3QWQwSVl0bnE5SWtDbDRKL0UwZVFseHZuZndab3JOOWVkWDcyZTR5QVBmVzBYTzNKcmJKbEFDaUlRQnlVTnhqdjN6SXhnL2ZzV2pkT0tKR0FwZ1FCSm50V0Rteml2NUF3bytNN3ZnTUkvKzM1K1g5NUs5WjJlc3JWbVhXNklWclptSEN5aGNPSTBsY0JacStPcFljVnptUVMwa3A4eDh2ZUc1TW4rYTlEOU4wMkptampKVitidllnTWg0MEFMR3l1Szcyb0J5Zy9TcWpZbUZXWGVUYTlEZmdzbUR2aW1BZDRDZ1dCTDlnTUhkVVhTUHBFUWl3Ly9KeVRqckFCd054Q2JVNEt0eUkyVTJOYmFrcU9OYVVNek5DSmVVTVJ5YS9jT29ydnN1WmppY09lRkJCL0VpVUl6a1lHSTJIQStiWkxjYlM0anRVVUNSV2lVazZCK0EwSGp4Z21EN3lLUjBOMWdwaXZSNFI3VUNwMTR1N0I3azRiYkczMGZSdTBOQ1RnVEh5SHJKd2RKa2hNR2pmY3BGREpKWUxQMEtQbjhDV3VHak5INTVNckJab2hZWXd5R2dJd0lUOXUrcTYwUGJDMk9qT0R4NktEeEtnVmUzVW5nUzRLb1BITG1xZ1JwVXlyaVI0RUFDUkZSUW9ZZzdvT1UvRThkcUhOcExBTEcrTDVKQkFqZDBLREZMK0pmN2haRnFZQTFKU29IQXFpZEUrSWdGUkNuQklsSlFZZ0x1bkF5Q1MwSW5BMElrQzhkQklQNEFuaEdhVGozdi9PRml5OWI0WHpobVJUNGViOElvZ3l1eUdmdTd2Y1pva05UVG9oUGIwdGw2L1VtWnpmZW5vYXl0L002clY5dnZkSFJSajlPbHR3K09LWnh0TTFKQy9iUmh0amZnVVNGbGR0cmJPTEE2YlJqRzdrSGxuZzBTSkRxbVlOZ0tLdG5leXFSL1NaVFlxLzIwWTFhQjl6UndkNjZrUVJDZjdjZ3FwSUNxeVlGbnFaQ0UvS09yU2t1K1BYUzJPSTZlY1NoS2prOUVpUWUyaFdFeklVQk8yTUd3M1BDSURVMmRTaTBaQWppU3NHd0ZZYnJOSFZseWNiWjY2YkRrSldUdENLeXdlN3RkV25BRGo3aTdsQWpGU1FsZm1Nc0RPUjFFMEpPOGxsWEFBTndVQjBGSGJWalJuNTh4S1lYdUVzR0VFbEpSU21KUjFHQklSM2kzUE1CVFJJcnU5cGxSMEdQcmYxN0l0cW5OaWdRUEhldzhXQ1p2a0FXMXBkRzU0OERLTmpROTBPQU9tTjZyYXhJbUFqMHZDc1ltUmFpeFQwSEJIa3BrSllLeTFJeVBSMmpnTVM1QVp6anp2bjJlK2h3NVdzcGdmT1VBK1ZiSUdSUFJjZzVtQ0JmY0tOcXNicWNmTC82czd4SC9KWW1rYjR6bkxieWlLL1dmMVJCcDZnUlVrM1lpQlp6SDJNbmtpSis0SVRxMHRISTJZWjRhTzJoQzRuTFdIRlQ0VVVmaURkczFKSklUdE5YUFdYV1NZcGt4TFlMUmRCZzQ0VHRDSXEwNkltZklRWXdFUVJNcWFqOXNkOXRINTBDY3VzRXRHTHFBdUdQTHJrOTVlUnVKZy9aaTJUdFBBMUkyejh3NUR3SjNDYUpUd1FDMDk0b2ZsditPSTBENDJYYU1PWVVuSjU5YlNncGl0RmRIUHRkYUFDVk5IVlNrVUVXNzYvSmZyT0kzOXFzcVlDUU9kNzNlL3BKekxIN21rNWk1dGltUXRZN3IxZ2c3ZXE4elMramh4Uit5WHNYQjd0cExMRTVPQUo0SVpKSWpMZkQxeldMWERMMUZHaktHMmVjVk5pTlJ3dkRHSXk0c0xZMVZaWWUwbjloays4NTlkaUhJWW5nQlB1dUIzbGdHZEdHNU5EZkZqaWFkWFNRMmlCNWloc3ROdWFHUGtjZzFsdDNENGdUNVUxYlA0bk5HVThsbTlxZDdYWW83US9ENEVjNysvcCs5N3I4SVJTMjdnL1I4Sml6ZmpOemNuYms0T2dKVFR4WW41VGNkamFLV0RITjdITWh6alZHMlBmUXBRemdBS1RxRGxLL08vTFRZaDRYTjVhdnlENmwwYXovK2lBUzdSdlNPeEpEMklqbGl5WGdHSkVNOEcycEhEd1EyUmdFZEsvNERhLzNUTWtlYVM0bTdDOGFKMW5OUWNDYTlMN1RJNzY0WExqSW1pb1hENVdEV2E0THFSWVFVQm54YThkN1ovZnpMOWgvVXV2NXQyaDA2cXVOWDYrZHRtT3VuLy9WanhUdmRia3UzbHU5UWVCcExBY3NJMmRqZXdMSXQ3VnhYYkhzQnM4WHFGL3dUMTZraEJZVitWclpJaEVSSldXNEw0RDVYQVphZXlMWGFMblI4eFozMWlTR0REQTZ4UDJPMzN5bDRKa0QrSzdlYVBHcU5YYkZ3MnRaWWs3OXIyNy9yc1MxNkRxY0Y1NXNCRGJFaVAyRmc5cEhUL05qRVF4VjJzUitHWjF4NTd4NDY3bHdEVDFzZk54ZUJ2c0xpYlZRRENTay8wYnlwT2tZamZVZ1doZVFoT2xiakNaUzJTQVExb3pRTW8yOTk3SmRqRHJQY2Irelhid3VuLzlkazFBc2lYdm9QdTJTODMxeWxrcnczb05Zbk5heG1IL0JZU0NEZUM0eTlyZzMydmUxb0d4SXd6QzZ0ZXprWmJSYS9NWHRaTTAxQW1IWEJja1pTKzFrMWVkSTRtN3l6TWc2WUhRSnJ4dE13K24yWDhOTzJ4K2FPMlZvc0hnL1dpeGVwZjNoZGZWalA4ejQ3OGF2VjNQZitEa2RiMTd6U1Z0ak9rdzRlU3NGamQ3NjVSL0RjVFhpT1JDM21TYmtsMzRxUEFxRXhLeXhMYnlIQ25IeEJoMzhIVWhmSTBVeEpQM25lSzYvVEF4OVpqWU9LakxhZ3drVGF4OGIzc3lVZEhVc0RWUkRiU3ZqaHE3T0pmM250R0hnSVgxUEdjZzFpYW1jM3BwZGI2Qk9Hc0Z2cytVNXVmNWMwZ2V6UnV1bjBXMFBKL01uRnBQcC9qRFVJNjlUa0dPeVdJVU5jQjcvN3dpZFp2T0ozUGYxMkw3b2Zsb1lOVU0wV3ptLzdGNFQxQTRDWW84d3pVODR5UzRsQTU0cUFOemh3aTEyS2c2Nm9vVEwrYVNaVlFleEhCUWNiU1JKem15N0dIMW1XSXV1Ui9kK1hiSndMZUF6SklhQW9RaXRTKzVwa3dwYkFCbnZWWTJOOXgxYWdSZFZITmlsK2ZLbjh1SUU5QkMyVDQ1bStIZUh1QVF3eDF4cjcyMmtGd0ZKRWo4ODBRd1lvSGxFell4ZGErZklyYkVqWDNaV2M3MndUT1hzYUVDVUs0b05DYlhOSU9iM1R2WWZqWUhvYzZBQzl6K0lEVHF4Z2VETW12ZFY2cjlJN0dxaDREanNLTjh0TkFjU1VDOWtOaW5mUDdCYU5hejlzZDlUOWhiY0R3WE5lRnI3RElJNE1Mek54VENNWElCTE1aRmxvMlNkbnc5OWxjVDU2czc1eEFBWkZ0YmZEZHNORHB5dmZpNkVQZFFibktBZlJmdDVXMGUrcklsL2N6WnI0WHVlTXMrTENYVnNMVFBmRjNreTdmT3hhL0N6dGUvM0lNZlpjeUFlSXhkdk9FQUFmc2tubGFzMHFDMlFETHhVSHE1VEJXS0N6TkMvbFVQYTZvSElpckYzWllQczllalRvdUZabjFHWGVGZjhiRkxIdGxJZm5SSlZNOUZ6VVFTMTdEblNOUU9DOWlTRzZmZU15SjUreFFpL24rOVB5QXRyREhEem9TNm9DWWMyOGlRM1RKNUZhZ01aNFFCOWRtencweHdsZGVMODJsZTkrdkZuQ1M1VHdXdjlOeWU4dEdyRzlTL1hud2ZNRHUyM3ZXRnpBcUxNM0g5U3dvaXJRY3lTK2dheGgvUFFXRFBBTXd6Y1lrMkN2aHpyamNHL0xVRjhlOGo2ZG1LUGlJb1A3ZnlLWkpybEFxS2Fmdlpxa3A2TUpjVVErcXN2YzVYNDFvQUNxMlZyZ1pHNnNqdksyR25xRGR3Y0JITkpIVUh0WEIwRXVCeE1MWXAyTGNiVXI5QzRCUElpZ3hPTUhoMjVGZFNwQTQxbTF0K2dicWtlbkNhSTBhWUEyNWY1ZWFRMVlBK05GaCt2Tzc2cTJScU9NMnYvWVAvK2hhSVdlMTM2ajlIMEhQK2NyZ3RyTzBEV2hGcHhlZDNyRGdtdytGa3VtTlVjQkJSSEFmbXgzMWVWazl1Y2JOelFtTTNuWjdHK1dGYW5vZWUzUjg0TU9WOXd6Wk1UZ2dBWTJUdWNXQmlJRU9haGNYQ2EwUHRpWWt5VEUvU3JZUUJ4RWpuTkVuRzNndmljL3gwanFRTHhlc2F2eWFQekk4V2UxYWNwQTFyM2N3a1lxZ0dwS3dqV0pBSzFudFkrMkNqZlA0djR5NXIyZXBEWUNKSi9KbjM0bHVTZ0Fja0hUcGdLTWhKNzdic1JKN3hJY0NWbHp6VHV2M1QzWUxOZStwQzdjdHRGc1JPWG5TV3I1V0oyVjBORW83aGYxcmZiT2FaeGVGcyt0OTdHMjRyaWc5MHFOcTJRVklNVDg1VVBobjVBZExETHJwc1J1dVhEb3hTSDQ0UkdzK0M4ZjRmM2tQeXJhWUFncXFlcEc0YVRHSXlsdVZpWFhHQnRmcGgwNS9UWndlZUU3K0tpa0RDRWZpNGJGRTJ1T1k2Zy83REdScnM3bWJZTW8yc2Qzam8zZXdyMjRUamlmejh2bUxnZzhmVlovQWZya3doaXVWUVVDZFdLZlV0RWZtNXhGT09wWkp2Ry9tQkdyZWVySHVmNk1ZUVhVdUNnZHZSZW03U1EyT0JCUzRncERoaEowQk92RWxlVStJTXBSaE95eHBtNDR2clp3Um5uZS9HR3pQdzVtc2pyV3JYL3YwSFBpUkdLcGZ0Y24zV2pHVnJUWGxIWDIzMm1iaithTmxxbXNhZjErcVh2REFQSjRYM3ozNlNEUHBFbW5qMzdVUmhqVk1BVzNlNGxXbmNIMjI4bHcwMGdUQko1WWJEQ1V5L21nemIzQkprcURSWXlmQS94SzJQWjk1M1FnL2lCN0ZNM05NNk9wcTd3WFpML09yaU5jZUhBcDB1RnBTTHltMDNBUXUwS1JRUWZrZFAyTzRwSUFGS3Y3bEFxcnF6OEpwS0xnRWd3TWlJc0cyc3FWUGFEMXlUT0dBbUNtcjNKMWpZSDY2R3ArTzVtMHVwcmtDK1MyQ01hTkVjTHF3bUQ5QWZ3MjN5UWtHSWRpVTlNUklSQklLSGp4YW1RNjlOaVdscm5FTWtxdUtEdTB6V3U0UGlRWWR1N0EyWVVWKzF1Y0RBMGpTTVRXei9nTUFnY2JSSy9MWldHdXpHQ2dqcFNNblJWczRiRVB5Y1M0bkVDUW1aWGxJQ3VjYTdOclJDRHFUMjcxcGtwRnVDc0V6UFhHK2E3Z3hNVWh2c3lBMzJVRUhMaE5nM2l5M3czZXBaR0w0cHVBOGJoK1RMNkM5amRoRmh6WG9FazlBNXhKUi91SGNzWDMyMk8wdnc5SThDVkNGeHMzQ2pGcUhCaTBscDUvV29lMTdPVnFlanFNQkZGYmZ4YnFBK1dDQWhYcnhWNFhEU2xwb0RpbGRnS3cxY25yOTNGRTlmQWhqU0hxLzV4Tk9zZSs5MTB5TDJ2dFU0ZURHaU85MEJDc2pHT0RwM2x5TlMxYmRrSVhCaWtuc1FDRVdhZCtDZ2UvZlhqbzJTT1Q0eVJSalAzcU5Penl0ZHduOEdVbFpJY0FhRkxhSnVMejJCeEdBNGllNzdmNCtmOXFGbUF5YWxXU3o1aHJZQmdNY0dTbFJFWTE4c1ZHWEg1THUydEdldCt4NGUrSGE4TlpVVHYySjUvaFhrdVdsdCtoWDFNTWZJUTd5ZHpRTUtNNXBUR3Q2S0lHWHlPclBkbXRNRG9FbVBUMjJLVFhEdmY5MXpIZlZockIxQ1RiQ2E5Y2pnelF5Q0h1QVRFRHNMcmM5b3p0aW1CV3VPamZjT0VsQzFmVUt5UWRMMkt3RjBsY3NwN3hLV3J5cjAwa1Z3MEZZS2tOUmJma3BOK3hJYVR2V0kwRnI1elRIUEM1MkxpaTlTK0JVZTZsL1FnbDdTbUt2RkxwZ2J6L1BweG9kMlVvT1FoTXdGcVN1eUp3MkR2OURJa1ZUdExubTlBL044Y2tKZ2tQV3VhS0k1RjUrWXNFc3NLeEVtTVhOS0hmUjRwQVE0eHpPbFpDQk0venVvWlQ0dVozTnJuNDJQVC9OMXRKREVBaVlmT2ZDWXBuNkNqdXFnekovNm9LK3FjRUlha3RRakFad24xbytUYUE0aHRnb2pFN2F4K2NheVNQMTdOS2Z5djZIZjJSU0xTbWpuN1JLaUpYWW5qMGYwSXhLUmMxR01oektoUURJMFRHaVRmS2lQUzM5MlNnU2xyQnpBK0VQZkFYTEVMSkdJZ05IREV0TjkwVEhPV0NTT0xWODl1clJrTUszNFFvV3dHVTFhWFZCYlQyVEUraXcwa242TjRleG8yQnNhNGNWQU5taGRmdmRZZWo0MUpmN2hVVkt0SWRQSHEzSEVNN3ZYNWdINUpSNG1kS0VOQXM0SVpFTm4zcVVEaStIL2ZQRUp2RlBkVll6cnJNQkZMcmJ1d05zYktCdEZmMkdzd0YwOXRQR0JMeUZuZWZpSVhwTTlST21Td3M4UU9tRm5NN0w5Zk8yMlllL2tOWFdGcHA5dlRiMUVobGpaSTVsUnFDdnBNVUd2dGF1MmRzeEZJd09qNkpMbk5QQjZ4dXAwUkRaZktuTmxPbWt1V3pST1lvOFVZU2Y1NzJENzIxVkd0ZkZLZmRhTy9laDNCWVhQaXRNL2hON3lla3RsZlRwUHNLejNDVEpUZVFwZTR2RmJPeUNkTkkzQTM2NC9uSnlHOW45L28vbnNmdi94WURTUEZlNDBXZk41bFlVNjN1NUs5ZGZMa1Zna0I2NTM2THlXaEZQd0lKZkhsL3R1Q1dEM3RKWDlnYnVxNmo3UGg4OUcxOXRocTlDQWhkZ0Z2L3VqZTNhZXhZaFNIU1ovRElYZ25aOUx3Wm1aRGZSazNqTmxjYWc4blJ2QnpPbWU0b0s1cXpxWDJiRExYcHhOamtzVzhGL0IyaUhzbXNaL2FwY1d1TjUzTXZjR3M4YlJQcm0vb3MrbTgvV1pLazkrbURlT056OFlDajh4bWZLVDRHdVdJVGVDU09EanlaSWZESU1rL0U5SHIveTAxS2kyb3ZYY004aG1ocDV2WWN0Z1A4TGVHRTZXNXpaRGlPcWFUOVdneGlrZnhXMG1kaE9QRmIreStlQVloSDdtTnk0Y1BKdnkvaWpjYW96OXNoaUNaRjg2dEExemxFcm52eTlpSlQ4eXZ1L0poNTZvNGNNTWdmSzh1U0ZFd042UE1iRGs0RzZFUjJRaTNCSjZMZzQyOGlQMnVGQmZNOElrVUt5eUs3UWcxT0xsOWRFTEFLQU0rMitHNEEranR0bytBSzVzcXhueTk1ajE0UHFmRCtudVhkWW1vZ3loMFRkWi83MEQrZ0NXWWdWZ3FVNHlrazVlUXBPTWRScGQxWDFORGl1K25QVzdoOXpHOEFzbHJVczRNY2E3Z3ZUZW0rS1RlNU9SRUg4YzhsejdqRDlSVHIrSmVUcWpLc0lwcFBjSXlnV2daY3JZazN3ZlJPOEJ5bkpPNndMMHp3K09OanV2Ym1ocS9zcmlEOHltOFRwL0R3Zkk1ODdlVVJIdDlKMGJMeGxiWHRUbUd5WXc5azl6WEFPcE9nQkhvSlRpVnUvYWM0KzhHa2JxMXpOR1c0ZkJXVGxOcFFaNDdYUzhHUzJ2UlI3N3ZSajZMMjdNek9LOVR0MnlOaVU4aWVjWGFhZEtaSFVZbUhQUFhobUVlcHBqbkRNK2I3RDFBM1hmWDcxMStwREZkZTQybnovNXYwK2ZOUUtiWEhVVHU0bWZ2dk1nOEExcC8zUTF1bjl0MWZaMThSNmIybXRoQmN5UytmaXkxVnpuN2dkN3pHdTZSWXlCaHJUcmRkci9qYm9UdjJBd2k1Y2ZQamlJK0owRjBzSHpQQ0NUdGtMK3lQYk9rY3l4akxnaC9oVCtnZUIvS1YyZXMzd1FmbVZQem9uMXFqazFKNjNqVm4rMG1PWVAwK1VJTkQwUmlaamQvNzFoaC8rYjhQTGQveTdIZnhGYk82ZG9sditONkh5UkVuUlc0Nk9aOG5ZeUVleWpGalNYaVgyTjZUU1kySUhJaWZaREhpZHBjOUNDT0lEYmJoSk9hMGlUaG9yb3pINUtJVVRHZmRYS1dhWHhONHlwYWQyTHpuQXVJU3pkQnc5YjQvSkhheVBTdXdQWURMNS9rUWoyVzRWWE9SZlhTT1JXc2FnN1dNTzhYR2lIMXE1TXROdGZNZGlmQ1Q1U2poTTRQKzY2OGdKbC9KdG9SV0doUGJIL3JzM3d1bHF5ZUxUVFlPY0NkV1JzaittS1ppbStGd2Q0MkozU2UwUndrOFFQNWZvdHk3Z25QZ2M0WDVaK3ZteG1YaEM4TzFnemlVYWdsdGpERkFsRU9waEpjWHlrSmN2MDZWb0xCZFRjRHY2QVdEN2F4NXJycVlFL0JSaGdySnN4NWdqeDdjek1EVlN5ZVhOampTdndIbjIwcGVSLzFUeVgxdWRLZVYxMDhGSitUcWJtR3Y2VXpobW9pSEpmaXlyZ29BNTJKcEh4MnJRQ2pTY3p5cUpUdnRBeFhUczZ6MlgvRS9ydXR0YkQ3bllkR2lNMUJ3SVNOMTVRdkJOTXpCMzZSdm8vT1UyYm5QQWZOY2k0QnNhWXdYQ29LNHo0VE9NNm93Q0dyTSt5SWpRUmhZV05BOW1pVm1ZRnpQVkVsQmJnU2Z5ZnhwWXBpVmgrNnRtU1hpRFY4VUxDakFuZGFHa01CMzJoSi9YYkkrbTRWYldLcG9Fd05tM2h5TjhyV1FxMzQwZHdRcytiZ2JHdHFNdk1pbkhmT2l4dFk1bUJ2STVnQkI1d2o4MDFiQzBRTUFqNzd1cVExeTB2QVJjT0h2SzlBejljVW14U0w2TEtadFdFSGZ0T2F6bEpUamxTbmluQmJ6NGkvN01lWC9maXlINVh0eDVmWWZsblBRamp2SmJPRFB0YVlRSEdvN3VkMUJMVHE3TzE3QXJvSUIyNW9IQ24vb3VTN3ZSR2ZQNG1FdjYwem9ya0pSajNGTXBYMUs4aHo1M08vUXY3SGNycUFjVkFZY2NWNTM5Sjk3R25xTDR4YWdMVi90SDh6aEd2M3Rjdk9iZDdMZXcwU3c1TGNhVGlkdDdyRFJrdVp6ZWY3dTNQbVBLZWkxNUJjbVZ5M2RmSlNqQ0M1VnNqd2ZENkkvazRWSDI4bXhMLzVmYTJZSTVmNXR6TnVEbnpnTUZYRlhKZnpGQ1FjSkJ3VGNzUW9nRG5rMHRqZFpOaVVZcXpJenRPTXcwUDNjMUlIVmlNM1ZGdS92N2grbGYyWDFJVXIxMWpHckxZcjhINDBiUzNZcDZKZENzK2ZPUC90bXZlTFJISHZFdjdjQUt2R09jT0pqVnF0dm9aOUcxMmsvQnoyajhTaXNma2tlZzRFL0Z6U0h6bytDRjhrNGJsYWw2dTA2eUZEeWZUbHVBQjZ3djlIN0NUbGpPTDlGaWNDclBvS20zcU1OMGFaLzBwNkNpQThyK0dUUThWaDE4TS9UZHdiNzl3TnhLNHJpS2ZwL2xOcTQyQmdyU1pUTHBKcm9jR2VQQU1CZjhoemd0anJLQWtuTFBpSUN2RU45U1BBSDd6RVUxRU1yOUFtQ2FMOVVHYzlRRTkzL0pDYXlkNHk5Y2E4YWF5SWIzVmxMRG5kMm50dWRPOGFkTTI4TFU3bStoSWRrTXhlUzhRdm44dDYwTUhSTmtHb3NMaU9sWEtiZ1JiRTBJUzkvcWhZNmVLUloxOXpYODM1NXpyaTNEVUlJbkpkamxRY0ZmUXNFbzJXVkpkcDJ0bzVVWnVmdlVOeUw4L2x2ZnRVQTZDYmNKNzNlNTVQKzZVcTlQMGVJWmI0a0Q1NnBia0k4cHlLeE9EdithK0ErS0FqanJMOTVaeGFQOGNpTWJ4eFVNWlRGclAzSGZ1YUlXTnowSG9RbDA1NS92aDN3YlpVRUZrdHpoTXJ4VFdycXo1RDlmMXgxZC9JeEpOSnpqZElPSml1Y1B3MHR1eU45Z1VjVEVmeUgraVdhZWVTV25CNUhGcDNwbGY4ZmU4RzExNUovQnFJZzJQVThtbmRCMkpyRXZldmJkU0NlUm5vN2FFbk1mOFY5UW1PM081U1hiWHo5MFRYQnpTVjJuc0hZblFleHc5OGwvSTVsbkJsNnpzK1krY3NpN24ycXdzNkswc1B0ZFlrRGhyTHZ1OXVKcWlTaU9wOWNXZkpDU2Q3akNZdk1MT3NKdk4zNGl4dThscTJ4NmcyTEhRNVZhanpuRzNVaXN2RTErdlVlRVJlcS9xL1dUODVHMTF5RUdpQ3BmNXNZeHlzQk5zcDZpVWtkY0lWNTlTc0lDWU5aNHptYTlkbnNML3ZheE5pUjFhZWRtbFJySTRLK0hhWDJCanFnMktiK1A1Rk5Wd2I0MEdOUnhYWHVKS29kRllyc25ZOWRpeTNpZDhuc1RYTWJpZjFLTGtkMmZMbFpBSHZwc2hwU0RVWitMeDkyVyt2SllBTy9FQlM2V3o2eCtxTlpLMm9UdWZ2YysxeVhzYlBYWnZOTXM3SzE3QmUzN2lPTURuNFRxaGpsOXp6Z2ExSGFWMVhyTk0vc0c3TE9BZ3U5MnptSTN2dWtOY1l2WUh2YlBSZHFrVTVyOThYSVhHNk9va3MxQ0kyWmVmSXJibWR4SVEwdnlGbnlRdU5JK1ZXZ0xrZDBYZVc5MFJvTHJDeWlkOHR5Nk0vbE9QVXJjR21PTEVIUHBOS3ZaQTZaekN6N21Ybjc4NjhhemJtZ1JtMnBoTWE2MkdIemV0cTlOL1dSZ2R0UXRBdlFhMDFZREZEQ1dhL2ltdkJkV3VGZzhCQ2sxYlZOU3JrbWhhdmFlb2xuQWYxNzVQMjRveTNoejlUM2dlYzE3Q3QxZXNkbFhwYnc2bklZVHA2L1hoZnE1SGRvL2sxbXdOLzlxWGk2MFY1Y1NYT1FQaHRhN3RrNXFtMGozeWZ0NVZkOTRscXhHcnFEdWI0TmVEKzNyc1I3UTlRYmtjVnNEUWlINXZWTkNJM05JNkZOUTFSTnhMNGhrYUxzYUVNWU5hYWN3cmw1OVBWZThQYXhYZWJrN2ticWtkWHByVnJvM1EyNDJPOW1nSi9KY3hPa2ZzWkovTWMxM1gxZmkvam8wamNITHBoKzBBeDlnclhsYjdpYW44cTlVMEcxWUZOdFgvRGVRWkw2NEU5SE96ZkVkUldWdGs5QUx3TXdPMEozQ1lzcnJjVFRzL0QwV2w2eHlHZjdlMFpvUG5OOGdYS0Z5RFdFTHZxZU1vMVVBUi9TVzAzMCtuVTFLV2psV0lFNnRkVWEvTjhKdGprMzJPL0pQaHpQdHRyOTR3RHpPMkdoby9wR3FUM0FIcTJFOGFUMmRxUTc0U3pDZjJWUWFwVG10bERUOGZTK0ZlbDV3KzBtaFBPWE9QZzlpYXRWSHY0cVl5M0sxdS9pdnROZmJWNFlDelRYcks1MWZWRU5vNDBQd3JLL2VISG5zdkpvdnI5QWU1NmdSTWF5Y3hNVmorWm5wMWhtT3IxRHNQcys2L3h5T2s1cDNWYjBPSUxBYys2OEV6bDVGUTR5eFBnVlV5MTg0Y3doLzk4ZEJDeHp6QnZRYzVUdWtZMDcxeDU1aUFpOSszMDFvdlJqT1RmQTRuZjIzRERzZUd0akY5QlRkOGJoamxyRDlkOWJnM3YvVDRhaDBuTUwwQjhXMTR2b0xPTlpIMlpUMG5takJLZjBxRTJVS3kxcDV5M2RleEZjUFJLZUh2SitiUlJpL1BIbml2RzBPVzhzRFErOGwzNUE3V3FVczQvSVZaYzBycWRoWUlqMVJGWElrZjJJZ3RKQjdJL3JValpNVTY5RVBCeEd0VFdWN0IzdWFaNGVxMlFjYTlTamVTUVlVaVdYcHo0Tk5IdlZkakg4OTdnaEh2R2ltcU5RNzNwakpHK3cyR3d5bjZId3ZTMGxZTmxVdTV5a3BQMU5lTUo5Z24wUWpuSElNWHpPOGp3Z1dlck9XSzlFMnJqS0kvZmVGOWVFNERhYWRQV0RJcExvTDZNOW5rNDdoMXFRenBaUStEa3Q2Ykt4a01xc2IwTmpJdzE5WE9WZkhQQTc3L2YwN2RPRS93aTViYnI2aVIrM285bHdOVHgvS3l5VFdlL2w5bDJ3TkV2b2JkdktvMzNhVTJiUG51TzlESk9maFFjUmM3V01veGZobHVsMFQyZ3NIdDREeHJiNU4vUXUvaXhmd3NhLzg2KzFpN1ZLSzZaMS9MWXFuWnRJZEVBVCtkbXhmaHB6MkkzWXEvbTdzWWc5bHFqT2l2bmhZRmF2NXl3M1N3OUwrU2Nvc2IzMHJwUVp3RGYwUyt0TXowdko2RzZkK1g1c3ZTYWFzS0QrWEE4VGQyMWh0aU5ybVVtUnJYUjAySXNxd2VNTGk4SkRnOTZOZmprUkszZ1hWTVBybllKaHFGK2NxYnRGNUx2T1YyOUNnNzFpbmRtVk14RGZOMmJXL3BadlcyVTE1dnozZUZWSHkrUFcraDF1ajI5em41c1g5V0RNalIyeVdkUUpJbi8vM01ZTlA3OU9tczc0NmxrQzU5LzJKbXAwQ2VtTmNpYzJsdmhaM2pNVzVackU5KzBLSG9QaTJ2T1JlK0J2Zmo2T1Q3WmFsaldHKzRTZE5tNXpmSEJRZXA1aUlEUG9VRGJwdUErYjJlTTk3YXBONFltcnpkSXZwdXJjYmV1MFY4RkhyNGRqMTA5MmQrUkhPVjZ0dHlTMjJmYWYyV2FVNHlQQjNDRWkyMGhwcFp4L1FGK0hJZnF6aW5BTlZTZWV5TitCa25udXBpUE1mOWNSK1FNVmZjZW9uT1NibE1KcklqT0lndnZaWGhGc3ZkZ3pybk1ibEtmMFZSYWRiUVBjbm4wYXVzVUpKeHhOZlhkVTY0NXptTkM4M3Q5N3pTTjlTeFVHN2FKZzNuWFhZemxpK1EyQVVQYXRMVjJuR2dHak12N1d4N2pyM1kxN3lmdUdZY1NuckRLOXFzTWQzLzdlNFB1OVN5RlIrc3FmcUwxbVBaSk9UNGx3U05QU1I0VlBlYmVxOVVsN3VvQ0pMV0VGRHVqU3E2Y3pQMkNQcVZuRG9MaFEvaGtsYk90MWVldm0ydCt3bDAzbHYzQWtnOWtQZmFVSnh0NjZadGhSM2toWjRiOWUrYkpRY01pOWloMHkzWEh1NEJGTGNQczFlQU1Da2orV1pmemU1ZjBMTVQ2V0kvWVB2TDZJTUN5ZXZ6VDhKZzkvZVNaZ3hVMlV1eDlYZDVxT2t0aHBEeW1RZy9jRFEzWk5pbW1JdUdlaDd5dkZWak5JdTZWS3k2bEJKTjVDU3pFK0FSek9FMGV0S2VKWGQ5Z3M2YjlVQ2UrRzNxQmQ4MTVsZkN0MExxcUd4b3JqQUk1cTNmUVBaYjEwQ3JqQUFyNWlQK1lPZVVhT1UwbGJ0NjZjOHNKMTAvS1hmSDY4UG1ya3BtbC9Ea1pTOEFkZlVDTDRiblNuQm81SDMyTUxvZTBEemhmcERVZVFVOHdPV2RuNE91ZU5vSzNTYWY5TnA1TDZyQjhMcThtVnFKS1h2alIyWTNpbmxzMTNHc1M4K1R5UXRtNThWNWo0VksvVnNBcEJYNms0Ty8wR2M5VDI1bjdYazlUSXl3YmpVL2dNT0U4ejdSMjdEYUNiZzF0VzkvVDFKSFQxT1BwZkN4aTZHaU5LNm4xalk0V1lNaVZCdkQ0ekM4bnR6bmlldTFOV3d1S2VLalpMTkpZNUlHQmVxZU5XaEkyOHpSQ3F1ekhqQjJybkJ0TlJGdWVZakp6K1VsbzdnQThvOEJiOEhsdWp4bzR5RHQ5MzN2WVJ4ZTRWSVB3M20reEtXL2h0UTE1MU54TXdsVmNkM1ltNFV5ZTNtZ0pwOXpjK2Rwb0pmYUp4bWsyNUw1cVV2dUdmbDF2emZQYzlCNE1ZekFSL0wweEp6bEVHL1FoM0VoSjlNbUw0NUtLR3NZSkx1Q3l0OHhKaFhubG1yWlowK243SDM1ZDQyako3VFhaRDQrL2RyRHlqSUhrYUpWbXlPdGUrd0RjWWVYWHZiRVZVNHJEeko2eGxKZmxDUE5QbThHTzJOWk12S1g1UVJVTUpNTjVIaC9xUnl2cGgzMG9WcXJBUy91aDY1NHRjK0E3eUdoVXdVaC9hamI2SS92bmJvNmcrQzdVVWlhQnU4bnlLeVZhWG9DeDBBT1BmQ2IwWWpGdm9QdG1YZVZlR1pjMjlJVDJUdE1MM09WWjBGQ0N1dmZQekZ6TlpsUjlQNVhFV3JmMW5mNUhZbVhBL3Rsb3dySFZPNnRKWTFoclkrd2NzajVMMEJ5RGN3YTF1ZDZhNlJKZWRsWTRldmo1U0gvUFlPVEl1dTk4TE05S2Y5ZTZST3VUUC90MEhmZFY3SVB3bk5kNEtuVW5GZnFVTmM5ZS9BNGNYdEpnOHJMOXdEblFXMjV6RWpqZ0w1TllpbkxWVVgwcmRuMFNiMU0rYnVBVFhwNmhKbTNKaXlwbndCZTVOR0h1Z09JYzRzZm1OWlc1T0tyZ3VnK2NmL3NoR25oQ25FVmlrN2ZIMUVmMlRsTnZqT3ZXUjdvay9wL3d1ZWNteFpJQmIzVG9OQTJtSFpGd2VKMDlOTml6V2RKTUhhVmtYeDZkU05rN2NtdURUZUE0QUU2RlAyL211YndXYzd0T2xQTVQrRFVwUDBMVDFuNHNuS1pIY1I3VjlURURaMk1jeXZueXE5UmVHbHd6cW1UdnBuV0Z4NndmOHpPcVVXSm5hdFJ5SytQUjc5U3Rzek1FWkI5RGJJTTdYRk9MYXFlN1M1RWY1bkVjTURWenBkKzkxa1Q3UVRmY1VPVDMwL3Fud0Z1YmNNRGZjcGtjSDFUUC9yUTJKLytiRlNiY0VjRzdGc1NNRjF0MjVJdkVkVytCWDdaaTNiSjZqYnBtTHFpcGNaWFl0YVp2RDk1N2l1K0VKTWU5ZkNqL21aaisyVUt0TlhBelVHM2hrd3Vjck40V201TXQwNzRLaEdlMnNLajJaU1cvRGx3V3pkSENDOXQ3ajgySk81R3ljY04yczRadlh6cHltK3paTW93STZMTitaQjNtY3ZBOXcvbFAvei9EVmVrZ2RlOVF6Z1cyditZcGgwSHZ3VEZzNVZtMUJyM1g4ZllCdVlCU1hsZW9IbnZJSDZ4L0pYVXpJZDRVOUNxRmVmRXNYMzFrb1NlS3BWK1U2ZWZjclJrZC95Q3VvSlRydkhJZE41a2Y0N1cra3hQT0R3NnhkZE16eDZvZlJLeTYyelFPRGxLalhHeGhsZWRZRit0ZEZSZFJUVHZ3ZkU4LzhURTZnb3J2TnZXbTB4eXNoZnI5eld3SXc1U2M3K3M0aXZzd001dk1lSHg4bjg2eUo5d1hJazR1MTNiT0JjMUp5bHRpY0YxQzNxdU5QWFRKMTliTXptRExlc2xjVStIc05ldC9WMTV6bGZYTGU3cmtJTWwzdytCNzJqc1ZjTVNiMFMyMytWSVpzSHlEWW1MenVVR1dHR0Zld3c4NFZ4RmcwT1QyMFpLRFBmN01uay96ME1yOWhqbm5razk1M2ErNTBSTnVJcjV2eE44T013ajVkalRoMDJlNC9EK0dzNnU2blY4NXNuU21QSEtUTW82bzM1Tjc2VEVhaldJTmcrUncrZjBKM21QWU92Smw3WmJVb3p3WitrMDdyNk0wTEhUZ2NWREV1YkZBTy9DcjkvRFZlL2pxUFh6MUhyNTZEMSs5aDYvZXcxZnY0US9yUFJoSC9BR05XNUhIRTJiOUV1eG93a200RjdrU0JVMnBFMTVVcUZlS0hKZDAxcFRhSytCMjBMY1BqSmRLK0hzTHoya240VzlOY1BjY1c5SmRNUHhMd3ZIS2NFZG5paTJkQk82NU1rYVFhM2cvM3AvMzlPUGI0L0dET3djWmV4dTFxc1JHTmVlQnE5WVFQbkwycXZDbk5tRE5TdlI0b0RjRk5ackgxT1lpNEdqWFN1cUJkM3NMOUhQQ2VjMW9PMUVPakRQNFRBenprSnlySDdneEtwOVZWa3VqWnh5QlZ1WEJRVUdEemdEUy9JcnpwZDdrKzFQUXNOL0JhMlc1VktWWnpScjlHckQ5cFRNY2o5U2NyWDR0RXUvSlpmd0tkelJzK2VlVzU4V2MvNzRwbmNrVzg5MjBqekxuZFg0NmF6QXR3V0ZUcm1yZlhTcEpiY295Qnl0YkMrVFVWazNpOHJ6Mkw4YUYyek5pakNhZEd2cXZoaXNiNi9GbXZYQzBJT2I1V1Y5VDExaHJIL2tjZklLTk5SUGRteVdKNGV5SWE5M0FzM3F0RUt1Ui9PVGtMTnRIcHptQnVTWjNxV3hJcnUvSmFtc29YL1pPWGh5bkJTUVdLNm9OVmVTZUxlSGdMMXJud3IvVjBtZk42bS8yUkg1aFFTOXdxblJud1dqaGFPb1Nvek90TzVyamhZUGFzZGQ1Ym93bzcwMWtJUjN5d3lTV2JrNThkek81NWY1bDNCaldWTmxqbUptLzhqczMydkVwRndqa3pkUFd3VElueEI3SHJ4M3ZIV2FQZzhZV1JWSXlQL3dlUCs5SHNkKys0Z3hPOU9SNVRmNXRxVFRjamNGcUFRcllYYWFobW4wZERTSnNzbk10eGtKOEpqZmVMdDZiamRkdi8vT1AvL2R0WTRmdjMvN3ptL3ZMMi85ci8vN3J0SFRmMDMvOE03YmZONGRmeC9DZnkrMS9MK3pEKzltTzl2K003REQ0OW85dm5uMnd2LzNudCtHMGNlaUU2dGsyVWliQ3ZxYWViUVNJZ3lOWXBjM29hTWQrUEF5RDA3QnBYVG9oWmF6c2QzV0pXR1BIU0R2YkU4b3lRVFB5eFk1a3hUNVU0ZUNFa3RQVk9ublhPeVJia1Q5ZzJUZ093NE5raGNiU1E4RWVhMFpFdjF1NHg1NTFIcTc2OFhEMS9KcXc2d2tueTQxYVNjWFdqVnBaSnZIekRwaFM0R1JwWHVRMGpUTTVSZm52M3lac2wvdzBXckxhd01nN3VhRllhV2lBYWdqNUxSNWlhaDhhWHl1UFJNZk5oSldNcXBJTVFYMXBxZlQ0ZmMrSVZXS256TlV1a2h1cSs4enZPbStUeVRuY05QYVcyZi9lMThScks3RWx0eUdUbUFrc2x0QkpUOWg0T2ZNWm9FODRhNDN2cUVvRUhRWno4RUk3cGlsRDJuQ3EvTnVWMjhjNWVYWXZXNUg1SmpPOUJLcTNTUVNWUEJlWWdFcDM4bjB2VXZBZGRCcnk5cnJqcTlkekxHSmpZVy8wa3hNb1ByQVJkRnFjdGVKNE96R2YzalB2L05XKzd3eXpFVldRU1JqVVRMMWhJU2xseFdFTXJmMXU1aDc0N3hBWWdKTDdra2RJM2J1YTc0OFNDNk52TVpMODFGT0FxdWh4YkNnRFk2WFBMTmtQSE5UTmVPTGJybVd5aDNqWGNtU2JrMkRXdmVqQy9zcEUwWVVURmxyV3B0eFk1cW9NVTExMVBFMnZrN0RZcEZQbExISUtRUUdKV09xRGxiQWNrUWg2RUxBcXdaSGJIWnJ0QVdNdzlXcDNrVVRLakZZdWlKZEoyR1ZXanR3aXIvRU8xc1lKZysrZ0FzeWVnU3VxdkpNczJLUnFjY2xVR0p2bVlRcTZyL2VaTTlZa2dxSktjejNqQ0ZWQzJUdmE1aTdBbllSTjUyNUdNME5VRGQ0SjhlbHRxV3k5M3VUc3h0dlRVUFoyWHFmMTY2MDNPdHJveHdtaWZkTTQydWFrTlpTcC9iWFJRQ0pleVkzYWEyeml3T20wWXh1NUJ4WXBOc2o5d0lTenJKN3RxVVRYQXFhNlNlVFVPdUNPTG5xdTEzclZxRHdsdXFxS3h3cllVczRJeDc4alpRZ1M5d0ZYSzU0djVtdGpaa0RHeVNOcHRtK1N2UUVvRy9KM1l0ZnZWNWxVeW5ybWJqZ2JYSERFb1pHeUoyMEdKNGRsYVJpMTFsUkpPZWxHNzIzRUdMclE0R0NiazVpaFNRS21Xblc2KzUxZG5mcFN5a3drdVJydFB0OS9iM0RNTWlMZDNlODZtOEE2NHZESDk3N21ON3llRXI4dGY1eXdIRFNHNGY3SmpVQ0ZZK1hJMHNFalByNjNQbG1VcVh0bmJReFFDQmpLazhBTGpmMndxZTl3SkxIdTVTU3dtaFBKRGVjbnkxUjJRMFQyRzRZS0lQRkZ3MUJhOTV2RXRocnhFQkYvZVMrU0s4NDhoTWp0ZTYwSUY2SjFKYkR1ZEF2eWJXUXdvMHE0NmJRYU5uVkEvMlFZT3JYdVlrTGlCTlB6N3lFN3lpZlVGTitTOWNEdFRickpSR0ZjT2RNcFlPeFRsSnZyUmhBaDA3Tnpiekp3U2xVOW5hYlJFS2ZhVWxaTHNsZUZqanBIcGtIbWVUbVJDQi9ZVDBPamljMCtSMWtrekp5TUNlTzFzR3FSMms0NjVVZ3lySjZ5cDR3cDdhUFRXM1BsTzU5MlNQVGNxckNEMUNlQmNTdlNaNk5QSUcrb01odFo5emxUT1MxQVlZU1dhZXk5bCsxaW9obGt6WU5IS0wyemE1SHpOSGJreTg1cXJoY1dVMzlQVWVGWnhWSnFLeE5WT2ZwOFVMQnhRNVZWbWtTMjFPeVVlbCtsbWRVOEJIYmI0N0NqZkxjUThYbUc3M0dVNTdoY3Jab3lmeWg3Q3lYS0d5UXpPcnVKc2g2MzFjWWhGMFZUcU43ZEtGbm41ME5mSFZCRzBNWDJ3MTBVTEt5L0c3YkJWOVpDUUhXRlBkUWJuRHd0VWVXaGlJVkk4WjNOV3ZpZXA4enpFbEJPK1dkSXBpeTI3QnBCd2pMVUE1KzQ3MnRNMFlRcTNKRTRKcVNNYXlVSUhXMXdja0RwLytsK1BNT21SMnNnNkhoWG5iSmpoc0dHeEIxSk4rMUc0UkNtSFRqeUprNnFsZm5va3gyV1d5ZXcxOEIyUnBrUDJQNFRGVWhCbGY3ekU4YXA0c2hNYnUzZmF5SmV4dGVmbjBKVkNXejFMRFFhb0lvaEtTZEhDMWJ2VTNodTEwaVlrdXBnT3dMbFYrYlBBUEdFSmpRV1lYYVYvbHRVUHptejExSzBPMXMvWWdjcW9UUExHZHlWbGR1ck8rV2hqdzJoOHpxV0ZJUGsycXl5SGZZMXc3Zmt4V0t1dFdOUDh5SnM2Sk1ablN5WVlqUXByV2FMcktuOTdxQkY3Q2NPVmNucDBYaU9UM2c3WWZ0WU1rVnl4WkRYbFIrQzFyL0hsbVppMzlHQ3RWWENlbjdESWpmYkxod1RPbnJBcXVrc0ZkOUJiWW5Fcm1tRjgxa2F2U2dIMkVNdi9USkZqNnRxbTlvZ3Vha2JMVGJtMG5kRzAwYkxOUGFVeVM5cy9PdW55djR0N1kvODlmZTR1eDgxRzd0Qng5MFZkRWpGMmxYTi9aUDVMR2NzVFZSZ2JmUkVjdU5FK1hJdXFTTnhHcXlzQzgzT0x6a3o1SHhSdnl0RFBndEs3SnpaZ1NKUkI0R0QyakpsclFZMnpMVURxa0lROTYvZHNGM0dybHVvR2xWWjhmV0swVlJmalI2cHR1Ry9kMW1sZS9rc0Z6S2xWbFdUTFdBTVRCVUNKaWNIQmFzaXhUTE9GRjJpcUhVSEtjWnRCQ2hBOFJ6aDZDRnBDYXh2c2dXTTJBNndCbzk0TEx6R0NQc2V1cFN4SysvYzZQa3lCSnYxSEFHS205c3VHbmVUK05Ndlp4Tys3dUtPb21KR2QvWEpSaEtKc3hadnMvVnJSZmJuU3hXYlZxNG9wZXlySUhQcXN6NHJIUEVqb3NrNWV1ZUVRYm01RlhoUi9ubC9nL2RjZkNmMEpHQ2s3MDE4ekpRZXBuUGRHRkxGenkzTmd5YkJjRDVSNmJPRHo0bmZ4Vmk1QVFWWXBrS2JYck03b3AxZ3pmZzU2YzZQaGpIUmhyUEZ6WjZDZmRnZDhiL3Z1ZUk2ZEZjU0pFajZ1MFMxQXNaS1dhSndlMjBqQ2xrV3N3ekdjdmZ3dnU0ZVVDQTVRK1BIY2F5eC8yZU1yNFBuaHlDT0R4aEpKM2V6cmpzMVNteHc5QzZpdVpCeGNKckU5MWVJSzByOHdUdzAxbVNOTTNIRnpiUERiTC9BWHJ4aGt4bXR2VjJkWnpPYVdhOFBRa2s5RFJIMGFTSW5OQnJZSEIyOFVOM2JpQ200bHZqZTRWU1lybGx5ZENQeHQxMCswWlh1ODVmNVpiU1dkalRPbVBUc01nYk1qYkdIZUVrMjluaDUxY1dMdTRjM1EzSW9zKzkyaTZLV2gyTFlhNzllWjIxbk52Zm1KbHIvcXpqR0tGZFd1OTFMOEJsbSs5VlZNbTJSS21sdTNDaFJYYjFseEt5RTdHQTFydDdvMk8vcVd3dTFOalIrQ0JwVVdmemlnMSs2WlNZNmx0bC9vVjdTR0JXZVNjcnM2WVpQMy90cUMxaVlpMW1jeDQ5aDl4UVEyRFZSTjZYcUZqTVIzUTExRXlsd1FkMEZtR0k1YzJKTTY0SUpvM25EMW9JSWQ2U3paUTRhNzFQb3kwUWs5bkJCQVlEMVQ2ZGkvZm5NbGJaU0ZRZGdxQnFUdlpIVS92dmRvRlNGUVVBTEo0b0dOSmFsNkV1UzIxZENlMVJCQnQraUFhamloem1ROFZTU25KQ3AzU0M4dytpeWR1UHR3dXNOcENKVjRhUkRYcE05azM5T25FaE1Ka0NwWFRuRDVGZUJ6YTBTZzAza2RaMHpVOHlBWG12YXRCYnk0Zzd5UmtCaVpORVhNSkhiNytrUzhXV1dPVnJvcytmekRLMWhUNDVteXA5dmQ1UEpadU9sZkVyN3p2UVhSMWZOOWIxbDZuR2F2MmNZVUJPMTFrRnpsTlpzK1dSNFZDZXY3MHVqY3oxYm1iRGVUMXNwczczSWNsK2k0RkI5c3IrYSt1UXQwcnRZNmZjcW5tUW9ZbUZTb2FUR29rZFAwWERWdlF5WHlpQkJHVWJLMFdrQ01ndVlEcUNXRUxhQXRUakRCcXNkQW13cU1XT0tTeWFSYThWSGNmOHZIeDhsZmUrbEdDTjFtOE1WbmFaSTFyQWo5RzBLRmFlVG1tYUF3K0NwaktYVlF4ZFlBNHd1NFRDVWZFL1R0OWdjYlFkU2k1M3ZmZlo4bS92ejhFVnY1NS90U3RQWW41c3l6cGtrdm9uSHRFU05pdmozOURzN0NpRFpDMVFLbVdvZHpadHMxRnBSeGFMODNLbnFCTENEZ2lQUHYwZWZteExtZGVGNFhzQjhjbWZ0TXAvamVDaG1MNVA4MkcyazdQYXNEMGZQdjFreUNaZGlURWljUTdFem42eTdsMCsrL1Yxc2RSVkVQRk10SG04L05sMVN6R0J4dU40M2RYdnNIN09GVjdWb3pnb0QrQzBoeHFNeGJ1eVp5dGxwZ25KRVJyM0tsb1BqWFNZWlhvL3V1TDZ0cWZGcldwZG0zN05lL095ZEYzM2srMjdrSjdhT1Qzd21TUFRwZXZPUmV4OVRacFpVRWJLblMyNFArdWFnWU1sWXBZbnZ5MVczNXZIV0lGSzNsam5hSm5FWDY3bTlUcFVmUHp2UE9iL3Y1bDUyZy9PMkxGNU1mci9nZzFMLzNEVE9ydGFPS0JNQ1pveEY1QmtCRHZJMTM1YzhiM0xXZWRmdlhYNzBPL2QvMzNDVHhCMDM5ODRWcHFwZ2l1WWM4NUN5QXV5RWZpUE5ZeEJGR252YS9KWVI0Zlk3eWlmOE5mWHNhcGRkUGtxK0hnWmd6UHI5dUhQRGFKRExwcHlaRmwwcU00ejBDSnZqQmNVb01md1J4YW90c0VuV09pRFBrL1hrMVVZbWY0QWVNS2l2U203bmFUSGpmZHB6RWJ2Qm5FM0Ivbi8yM3F3NWNXVGJGLzh1L1h4aXR5Uk0zZUpFL0I4c2pBUXlVTTJVR2w1dWFIQWhRTUowaVVtNmNiLzdQM0xsb0JTREJwdnFYZnZjZXVpSWFodGtrREpYcnVFM0dCdVk5OFlvWnNvTGpyVzVuTDhrZy83NENFeXRsaEg2dUVaUnRBTnhVOFYvTzFuYVpydjkrWG10ZHJKTlkrZUJLMlBqWHNLTGJhbWhIVWVKYXdHYnJjQUk1dlgvZGlROEJ6SnpwejJnaWxrTXFJc1VHRUUyNE40Z0JyWWR3aW9taW1GbU9mdXMwdVc0ZWI1Ynk4MXBRT2ZxRGUvcncxd1V5dkVpUE9heCtQUDZXZGVFNFV6QUZEeW1sODN4TXczdjRWODU3a1pMR1hQc0drOGg5ckxha1dOT3MyRlgzWGtyaHJHSWpsV3FUYkNmcmNFajF0KzFHdy85dkRnUGNTd2pvbTR3QlljaDIzemkzMHZvcGZKNGJkUlFSUE1FL1B4d3BhbzNGUG5BYll2VURIQytMV2M2U2p4VVQ5VzlrU04zS1ViMjg2eFNqaS8vT2RlV3ExeWpQdXdXVW84cFNqZ0E5L0xBUnE3MmRXdlZ4akh4NkcvVmQ5dHMvNFRldFhGeWRlM0FNQWJDZm9jWnA3ZFNJOXN5RW5DekpRNFQ3R3g2dHkwbkd2UWpoZ2Ria1I3cE9TTDVYU2RsL1FXNnYyYU9OUTFkOHdubkQ0Q0RISGJoTzIwSXZ0Q0pjRDVJKzlvVkdBS1UvWTRmditQSDcvaFJPMzVVT2lkZDkzU015QkdjeGFEV2pDZDdYOWZTb0w5WmdpSkRyRWxlQzlRNzFvRTFsandGMW05R0hNb3FjUXB3WFZqVHdESStSOXhsbHFuQTVsaExWbnNrQk5ld04rYWJ5WEcrMGNibFNpZk5sSDdaZnErWUczeGNWYWdSOXVrVys5K0ovQmhSN0pBYyt2M1JFaFFCNFBueTMyMkVlb0ZoM29IanducWlWZXBOekYzeG92NmpOVjFFY2Rrb2MrcmQrOHAxSE9qYUQ4ZHMveFhFS0gzMCtZYUVhMU5lNVkyNkYyVTNGSklUaG5ONWk3VUN6ZzlxS25JTjJWZndkZHZIZ0dQUzRWclFuM0dzTVBRc05YRm0xS1YxeFJ5V3BLcno3ZVMwak5EUjZleVIxN3J0aUh3UGpzdG55blVIeDR5SXEzcFY3bTV0bGw2TXFsd2E2MkgvUHVRWVZvSFBxK0ZXOWtBRjF3cTFtQnQ0YTZwNklXRGhXNjRlSmJreWpNcnFwOGlMdFJVNDdhN1VCZXVuT05BM0tObURQVkF0aVJ3Tm5RZ21vNVBDWGpUYjdZRU9EcHZ5L1JyMndjcVIxL3ROWmUrNzMrUG55ZzJQY3EyU25ZVW1OWFdzQ2t5a0Zsd2g0eWdGVlJQZ1lrNWxEMVE0eVV5RzVyTUhMNFY1MmRxeHhwbXpSVWxOcFNHcUV1c2NRU0ZicWNMQy9Vem5BNktndW1ES2NXVDlxVTBkbXFkd3I2WXpwbWdKaXVJTEd2dnAyVXhyZ2l6b3FpZFBpUTRCNlFGVWZwY0JkeFlkNDlwaUpTcXFWc1NrbjZrNG10aldXRnEwMEJxZnJiN2l5RjZ2OFpvYjNickdsUk90cUlRbHJMVjZha1hQZUIwZnFFTkhlUjhybngwQ1QzeG93VnAvZlp4TFBjcWFycXNGZTE5WFZML1RRSVVkc0VzQzF0VTIyd2VpbWd5NVIxRnpJZTJ3dmJmbm42WHl2dUc4TWxjd1krcEZvTmliQXRjd0RmU0t2ZnVyS2R6bytEbE44Yk5xY0g1RitBdzZPQ25IRHBiMStobjJpZUVPcTdoN0djY242a2h4TEtOTjNWZytlMTVWMTQrWE9JMzFJaXQxOTlVMUNYajM2L2VsSmM1a3RXUS9qSDhpRnJHR0cwQjVuVmdycjFsZnpCbnFyNCtMK1VZaG4rUTFYNjZ1YzRGUkpibGxmNVNVY1NjNGYwSS9WZlNDcS9QUXByaCs4ZnU5SWNiSDV1Y2FYbytLWTdaRDB2ZUIzQnJuL1J2UWxXaFJ0WFB6U2F4L0FXL0o2aUlXZC9HWllKdW5MeHd6cHJRbFArNGtIdVRvTEk4M1FoOXF1VjU1SERYSHpPa2I1cWxsdkozNnJ0WHFLakRiRzV3SFRacTRuTjdFTGhzeVVjaWYzblE4dmNTQUZXZU1tbVNiNTJPTlBzL0pOZHVWU3A1TmVqd2k5N0w1ZHhiNWpzSjV0a1Y3RzU0dE9QTFNmWUV5b1UvSThZTTFsQkVKQndQcXRjczlPRWdHK2hUSGtYV2duOXRFbVU4akhIMGNZOGdabExuV3RKSjNkb0V6eWtZMTczRTFOK2RLdjZseFAzWkNOQ1J3YnMxVWdVay9TdW1rcm5JKzJzQkZoL1dVQm1ZN285b3RuSGRhOWQzOWhxclFsSVB6RS9xTnVSN1V6N2wyTlNmaGM5ZEdtYTlyNnpwcTRzMFZTT3M2Nk1EWmVSY1AwMUNaTjhkTjBUNzlBL3UyTzI4N3huSHZWc3g4NU13ZDZoclVOMEp2T3lZOXl3anFnT1p6RVp5bmE5UFVOdHNaMVFSYnVEd25KUFdOWDNScU8vcXJ3dGxaUFJNaHRjRGF4ZWR1VlIzOW9ScW5NZitVWTVzZStFeHF6VUthN01INjducjMxY256bkFmMGpWcGVqRFpENkhWM1RsQVhkZFhRM280amJ6dGhISlFOOEF0aWVlZkZtdVJVS1k0M2RNeXl6V203N2oycTFncWcxN1RHRmVxcnpUOG5tY1doYnc5L3Btd091R2dRVyt2M08yck50b1lrYjgzQTdXMDdldjM0WEVzcXJ0SDdQWnM5ZS9aVi9lRXEzbEhPNVRaU3JxdDQ1YXpDWEp6dXo5VXI1OGczTUY2Q094VGttS0Fmc3dXdWlHU2JVZUpURHJDbnRIR05BVmlhb0N2MFBsb285V04wS09kVUNWcFNGTXM2UWFveDBBUW55ZnYxZFAzWk1LaEJUeGQrckIxOEpjcTFDcHZIbWNwWlRjbDVkZVhvUlJXdHBjdSsrcUJmT0tNQUsrdkhuVDNWU09DYVVrWDlvbXEzQkVTd3RwbXJFNTBjVUZsV3dzaWp6eXlBZUdna2J5YjBWdGJGTlJDR0h2QUJuNWFEWGhTTC9HbUNUNlQ4TjhqeEVjeldpRDRkNVFuaWMxYnNJZmEweVd5bXhxNUpkQWZaZVVsaXQ3YTJGWFFLaUh0YzFheXZlVSsxWVJ3VGNNNC9ZNzF3RGd6VDlxTU9la3ZSUVk5L0J0QStuTzV3elVsNHIxT2k3UVR6RmVNWThINkd1SWFlcWxYNk5iTC9pTDZmRVpFYUJPMzkvclROWTNINjFFaEhZNVFOV3VQMThvRzVURU1Id004OWx5UE9GZnl0RXprOXpwZmhmQnJnZnBwdGlkVnlSVTNVNHVzdjhjajVQaWQ5VzhlYUVHY0dYQWRhYW9XdUJkVkRBOGVZWE1OajJGVjN6dXE1b1BEc2lQZUkxSjNyd0RKUy9MbTkvbVk1bXVQNjI1RFpaeFAwYUF2bml0a0tnMkY4NTk3RGRaL2J3MXZmaitSaE1qMFhCSzNYc3ZWQWROZncvYVZuU3M0VFptZEs3c0FoNkVya1hOZjY4YUtPdTBOQjcrTlVNNGZlZWR0cDVDamwvUkhDbmZwQXI2cFM5MFBJRlZjNU54b2M1UHBxNmlsQmFwdnlIcTlQTzFWM2pnNzZhREhnNDNUb3JhOWg3Y1kreDEzUWF6SE9SdEZCRWJqZTlFd1R6NzBhNjNqUk40NU9INjFCaDViMG0wNk9PZDQ1Y2JRdS9nMXliNGtMMUlicjVBNTA5QVRyQkdhaFJEK1JxZHg3SmdvOUhGTmFvd0pmeG9tanlOTW4xYTVFcEhmYWNuVkVjQW1VYTAwNTZneTdmOFRmMTlFUmNabVlxZHZBMUhEc2xSd1RiY2c1Vit0c2puSXRWNjdIQzdwVVJXMVRYcC9WanVuMCs5TFl6alZWcWRORnc1ZytmMDdIRlhNcXo0d09JaSs4MmhGTjBFcVJlbnN6cGlyMDdOOHd1L2lhZkl1a3Y0cy82MVR5enhyV3RTeTNhdHhiWUZ3Y1FSdEJ6SjhTbXJ2aGVMWHd0NkR4cVJQdHdkTVMxWElRSWM1SWdTbDlxZXdMZFEzNEc0UEtQdFB6YWhwcmlhOHNWcFhYMU5EQlZkckhRSGw2T0o2bTZiMkczSTNjeTBLTzZwcFB5NG1pN1Izei9NSnhlRENyY1k1ZTJvN2VkRzN2Nitkb0dJK1AzcXp6Z3VzOXJ6ZXVnME85NEZHT3lyVU9MbWR6cTdESXBieXJFeEw2dzRzNVh2NituWENOelordnMvZmo2L3pyKzZ1MlY0ZG94OTlqcHJMNC85K0hrZlQzNjd6alRXYXlLN3ovWVh1bXhweVk5Q0R2OU41SzMzT2xYWCtuMXNabjA3THNOVFN2T1pXOUJ0Ymk2K2ZjeStwaFdlOXB0M21tZGhxYSsranRmdndwLzV6WHVobUphNDJsb2NYNkRYSjRFNXVoajQ5K2Y5Tmd2dG81VWIwb3lGMERKZHpoR3NXZTRWd3A0SGt2MWRYS3VBNHJPVThKanJERTlZWG1rZmh2QUg3Y2liV2RWNEpycU0xN0F6MUMrZFFVOHpGaDd4TXdIMEdzSllGSmVKTFVtWHZ0dGRTMjhGcUtWOFJyRHppN3J6VmMxZUFhZGJGWHBhN21UZk5SbmZQYW0rcVJjajQ4MWJpbTlmMDQ4VnBvTTQ4MXliV2NhTkh6bHhQbExQc3R3SkMyWEwyVFFTMXJsdTd2Q3dmTDBkTFhnKzlPSCszOTdtTXcwMVc0Kyt2dkMrNlBCUzRGNVRBRGR4N25WRGUxclNnZWVZYnJxUFF4bjcxZVgrTEdIRVRvSmVUWUdVMzJGYzc3alcwelNzQUw0VEd1M01UZnBPSG5YT2doY2NHMlJzdUpFa2Eyc3NmM0l4bG9ZOGxyd1N4OU8reXFMM2pQMEgvUEF5V1NiQnlQWW4vcHRTcjBXbnVBUmEzQzdOVS9DNVVJMTU4Tk9RcmpIWjlaaVAweDZuWS8wSTNJVWJURHZ3MlB5UnpZVUxVZXlUMjlLc0tsUURQSGNuWUNueDdXblMvb2xPUzZPcmp1YTBkMkMrNVIrVFBVeHBIZE1pSWViNEVuWGRBNk9oSk44RnhENTBGckdzZjFyV00xakIvYU5QVGpJQ3JnZWtWOUg4RTUyVEVqSmRkc0lUMmRxaGxhYlJ3QXdiUjl4R0gwWVR6bEJqVU56UWVwcnNOekpRZXJGbStaWGRleFFxZy9iZlAwK25EK1ZRVm42VDVQeGhad1I3aU9OelpEQytlVjA3YUlEVEZhbzZYZEFwZEx5SVg1M09TNXRwUHJ3REhQKzN3T1NQU1Z5Sm9EcldqaTY4UDMyUWwwMDJaUzlHM2E3WHliTEdSdCtIaTMxaHAxNFVlNUcrVXp0M3E0VjU3ejNOV3FjZS9tZTlMU0orZmEvZCtUYzZUazkrUVpDeHBQZDE4YjZGcnFLRWo2QkE1end6MVVwS2pYd084aERIUnQ1TFhHMld3eEVURjBwTWZGZTMyakE5TUVCeWZReGZub3QzQk1pU1NYK2FEY2Q2R2xYS1RKYlU4WDY1NmJlcDMxV0loanRXdWphVUdyTGFyVUp5RzFBK2lNZ1c3QjU3VTlHdUFnYjh4OWIyRWZmUVhobkRhKzlWMm9sOXBsREhrVWJ5YlhvVzdJbmNHZmticGRzMmUwY3NobjVkbzZGeDRTNUJ3bVRyUVY4WW5rYVM3VXZsb211QTJIVG4vRDZ0ejhNeUJrVElYekhpMllJemRvK0wwd0xPVURIY1RYbm5KT2JHc2FQZHhKV3grVDF6Lzh1dWhnSzUwTlhnK1B2M2EwRHBBaGUzb3REbm5UYSs4ck5WenY2dWdERHJPNHh3VDlLVkh2dDVCdmxlbk1YZU04SCsvUVhxazc5NkZjNlJnbzdjaGZQL3k2SjlzeVFzOUVVaDJNOUtlNDBSOVpQL2QwSEtHWE1nWFBQVkZmQ1RUSjRtampBTVppSEFYNFBYR1FpWFVEV1RlYk9wOVYxRkJPdkZZUSthdVQ2TzY4dDYzd2U0RlhzeDNWWDA5MWRKVUwvWjNCUjNKbHdQNjU1cFJocTNkMmkrU3c5aGJ0UEh4L1ZrL0xHY1dxUUcrdXZ5SHpRUDI4cytQUncvZEgvbjJNVVIxZmg4cnZ0ZUUrQ2dMbnJMTzJ6VFBIVHNHenorOWpVaWMrQ005NTQ4emszclRHbkxMaDNzdmVRTU5MTnFZdjd4L1lCK08yMzVwR0hweVhQSmNpV25VV2FEYlE2K044bTJoK08zRUVhemhRd3AydExPdnNnUkRxSnByUFVBL05OSWhSOXRpNnByWVdSeDFjOTU3aVc5TTZlVmI1ektLWVorSGM1TnRqK2lPSjF4cExrNmI5a1I3Ty82ZU05MHg5L2NEL0xQWmE2T0IwQ3hwZXA4QTBFc29sTGZSUkt0Ymx3VXZWeEZQYVc4Y0NqUVBRVlBqM2NaNnJlekUzZkR2d2U0Z09PZEZIYUxuNjE2WFhDZ2pPbzZCTlhkcmZqTHd0MmxkN1p0WHB2WURmOXRIdlYybks1WDJGeDl3L2VzNW9xQ0xPTk9qbDFzYWozK2hiRnprRWVCMURidU4wVC9UK2dQN3AwVitKK2pDUDA0QnBXQ3Y5OUY0VG1RZGRhVU5SN2RTRjJIOWJMaFMwOW1PaWdYNmhaWEo0VUQrYjZ1czM3dE96OS9IZjJUSFhqb2plOUNpanZzdlVpNEZpUWZSZTdiNWwvUjUxdzFxdzBrZmdRMmQ3OU5aWFF5L0dOZTc1US9YUDFBcFB0dG5lZ0RiRFRQRFV4ZlcxTlgybkd0dVI4TXlXTnRIeHJYV3VnNVpGYTdRTTRrNFNVSjY0bDZwYlArNjBHcHp0SzAvcDREVmJoUkVCYjRtUDNJY0Y4ZXpJWnlMay93dGFsWjZwSlI3UlhNaTlQcGh1UVAvQk9XeHRycHBFUHV2a0VSNHJhblZmb1g3dW9YeXcvOFg3WnFLM0N2K1p5QmN2bks5cWFwdFBCRXRmOGZ6djlJd08vNUJXVU82M1VOK3JsdkhIV0svdjZNV0x2WWRqM2V6RXNPcDdFYXZ1dDlEZU03WDByY3BYdDlSenVpSFd1eTR1Z3EvSDZCRG9hSHU3aC85Skg0WXlmTzRkajRaTGJnakZsTno4SE1WMVdPQW1VeDJmTUNSY2RxNTlJZUxrN3NiT0JUNG5Xc0hSajZjem9sdUNObFNQbWMxcXM4QThTNS8xZXFqcDQvQmUxdmU5MFRNaDgvTCtXUFpNT2ZUajZFcytPeFZ3eE52UnRiWTU4MU5PS1NiMnZqYkl5akVkMXNPUG1GWVJZTkNVenNGV29zVDV6SnJQNjlEYTg0WkZqRWdNUW9JM2ZWRWJuV3NUY2U5ajBTTzlINVQ0MVhEUDZRM0Y1Zjh6bWwzMTQvemFVK1FUMFpHYlZtbEUvVXp0cFEzdjlUZXNGYWI1ektIWXc3ajJ1QmJuRTJ6R1FMelRLL3BSZ1FMenBsM1FWU1hiM0xNOEtHWGFXQU05a243UEhuN1BIbjdQSG43UEhuN1BIbjdQSG43UEhuN1BIdjY1MlFNNk9FMjFQY0VQSnRmeEJLNGZ4NDV5VGNKRTFFcjBXWjQ4cStzekxHaGNFcTRwaVZlZzdUQitmMkMrVktIZlc3cFB1MXkvbGVQdUdiYWt0NlQ0RjY3eFNuRkhKNEl0blViK3FUWkdrTllVazhlZjUvM3g0ZHZqOFlNN3owU0phN2JyNUVZTitjQjFld2dmMlh0MTlGTWx1R2NWZmp3d200SWV6V042Y3lsb3RPc1YvY0Nic3dYeVBtRy9GcnlkaUFZRzhZUjJnQS9KdFBwQkc2UDJYcVc5TkxMSHpjblNWanA3NmwxUE5Rb1hYQy8xcXQ2ZnFUdnV3MXBWUzlYaWFqYVkxekNQdmZsajVsWkJwYTVKZzJzeC83dDFzL2lNdUcvZUtmY2puaEZPdGxqdjVuT1VCZXZ6TTQvd2lyb0h0S3BEZjZYeTNwUnRHV3RYajVROFZrMno2cnIyRjlQQzdhUE1NYWZkdDN2UDczcC9JVjlCbThsMnMvVDBLR1AxMlVEWE5vN2VPVEFlUE1mR1d0ejNab1Z6T0RkbFhqZndyRjVyNUdxNFBqbDZxODdCYTAyQjErU3YxQzJ1OVFORmF3K1ZjK0xkeStQMENPZGlaYjJobXRxekZScjhaZmY1N2x4REl2MVc4Zm1YWHFlUlAzblJYN0l2YWhFWHZNbDc4MmkwOUhSdDVaZ24wcU8wSmt2UDdHUkI5MWthRVkyYzFEYkhVRXZ5dkxzMURmM3Q5Rm9ubU9wbzJETTFjWUJmZjNGR01XOVE3cG1aNjRaQWpUMjc4RFpYS0NjL2xUblgrQzE3VGtaWjJMblFGOTYrMGpPSDllKy9yVlRKM3lMYU54Qjg3eTkvYmhxcFk5RVlJT1pOakwrYnZTL2ZXdExySC8vM3YvN1BIMXMzZnZ2anYvL3dmd1RKbjhuYmorUEtmOHYvOGEvTWZkdnVmeHppZjYzZS8zZjh0b3BXeVp2N3d3OVgyMlR2YnZFTFVqZU8vdml2UHdKMzcvN3gzMzhNWjlLK0cyc25GK1VLaGdOZE83a21JQlVPRU0yMm80T2JoZGt3am83RGxuM3V4a1RwY3RBYnl6aUtleWlmaUUrSk9nV3A1SmM3WEUySDBMMkRuWTEzWmZzWVhLNldZaWQvN3lqb01JekJVWFlWbUZIaTZDZ2xmMXY0akgzN05Gd1BzdUg2K1pXcjhxM1V2V05HaVd1Tkl4b1Z1VXFNbjdaNTU5ZFAyMFZGOHRNT0ZGZGdaK2hCNnJYUUNSeXc3NzcrbmF0bXN0MWtLNXJrbU1IUmo4V09oUVR1SS9pN0JTWjFEZEhadlpNajF6enZmQVZCWjNpV3E3alExNEhieVJCY25WYnF1UEM5ZXZuM211UG9SM2VvcjU5bFA5YVMwdnR3ZXVlTVBhZUZFdHNhZk1HN1ZQd3NidUd6cUptdGRLQ2ltUXRxbWpEUjU2ckFUSUVOVURCTVBTZjBORFdGU1lkbHZKREpiYTdVTnB5cGYvdEs1N0RBYStIbFhWVGdLYkNvUExPenlUTTUvcHlCaVpYdmt0dW5XY25mSUt6TTYrdE9MbjUrSnpKTFMzYzdQbnFSR29JcUFyanRnbnJHNFpxNW4zOW1Ob0ZzL0xrTENrdkV5WVlydVZsanlUYmxYSjJIS3NVT2VvWFB3TDZIb0VURVA1Y3lNclhFMThOd3hLUFgrTjB4NVRBL0tjRGQ5REJCcW9IVzQ3bXRoSkZuOWdvWndhM3A2WjMxemFhcHhUWGQ1UjJHUW9aZnl2N1FpM0hyNmlTb3EzN1YweWF6L0RwY1lTZG52Tk9zTGdaM0pud3k3RzJ1d0lTemV5T2lIWXdEaTIya0VnVTFZM0tLM2tRNXFYUHluZkdweHBWdjFwN1N4ajlqMDdXdEYwZGZ3S0dZUGhjNnhXQU9ESkpqRVNjN3psaWpUQ1BxN3Z0Nlc5VmpnN003NG9MWFJ3Zm9ZQ3JCd2JWMmtkUGxTajgzcTYyNUNkMkVuUmM3eDI4cjlUM29UMDkrOW40Y0tzRXU2TFovZk91UERxNzU5UWlWaUlVT3JqVnREeFVTNDEzVGtQRXA2S2VkaldNNWtkZnRaSzdwNzJtY2t2RG5BZmExb3AzY21VenVCVERPY1ZiWDNqdmRzWGhTdmpicmxOMXp5YXZyeHF4Q1BHWnFkZXh2NU9wRjRqcGdUc3FMNVdLRDVnaXFZWmJsTStkc3RqWUFBWVIvajgrSzJ4MHdqU2l5K1Z1bVZCY2RuQmpseWs1YjQralJDdEl4Mnh2aThzd241WWxyVXZVdzA5aTcxalNqR1dGRUhiV09OLzltYjB6T2E2S2FKUHM2bVl6ZmZtMTBLS28xM1Z6dlk4b09Pemp4MXk4RFBaU0N2cHA5VzMwOU9rb2tEZVBreVUvQklXVHRLZkkrd0hsRWYzTzBpWXI0enQ0aWNDOFlLdE1vaUZFeWJJMTNUaXJUeWVvMHNsdFQyWThYUjl0U2QwTVRyemNIdXBQNGZCckc4bWJRd3ZFV1pVTVRuOEczTXNmeXFraklGTDgwZGNtSExQdkdKQVBIR3R0Q1NmQkNNcnlhN0VJMitRWkh6eHhCZ2VNZFZHdVhidWJsek9RYVhic2JUTVhIT0p2ZllFQjZPcEtJWWx2dVRFR1VXS05EWUM0SVE1S282K1VzOGhsM3VKT29Jd3dvaGZveE9ua3RBNjducHdTWlRUb2o3U2hRVU1yY3ZYSVZLNUxYbFNqWTVrcG9NOTd4WHRyVW9SMVhobDU4YmpNV1BsUXllaWU3cTN4UjIvbWtGbk9US0Q2LzFLNmlTOVFnVlJXdTFTMDZ6VkRFT0toTTNFTEVDaXBnNHByYlFzWE1ITkpYdUhvK2tXblFSWjdBMUJURnZ3TXVrNlh1bU1SOWNnaE9RK0Jpb29BcWk5blpNS1VTMTVyOGRySDVaMTFzR3J2emxjWUo3dHlIRG9DYWhlbTk0QWJIT3NqRWJXOURhOHFkdDBWSEhBZVFwSTN5VGhVb3V2THBwR3NHQitKZ0JpNW9JVjMzMEVFU0VkcFFpOHllbG5PbG5aUWdwUVEzdlZ3aHlHK2hFM01EZk1CYXhQZE9jczEyRFJYWVc4Z2JCSWh0cGxZRlNJaHM5R1dZZHJwb01SNU9FVkdKdi9qWmNkSFRGclB1MDNKcWFpWE1kS1k0eGJ1U084cktvRzRubmZSdEJ2ZDVGM1JQUzEvNVd1alMyWXAyd0xrd1VaaXM2R0plN0xmeHZKYytCQ2wvUzZuTWNrSlBqeloyaGVMNGxZTGIvSDNwV1RCTkEwVkxiNlZtbzFSRmk4MkpNZjNEZ1c3SXRyS1AySnFqRGtYTWhRamlSTlg5OXJjb2dlK21vTVJaRlR0WTlEbUNpdDVrSnJ1Z2hJZVMvVERxaEVOcnB3NFJqVHVyNWRGTXBZT1Z5Y1dmcDV1L2g5blhqWkhlUnpjSU9XZEROZzg2T0gzMTZKcHQwYUVRN2crZmJHcWpqT1lDa2I5NklvcWgralJ5WWszMitwTXFwRkEyNkdsNzI5cUJNOXFvWElIcVF1MXdjUjQ5QkszWHVITjZvOHN1ZEZMRjdxbjV0SFQ3VThrbnJCcFNpNG5yaStSSmF4enJTUjJsSlhBVzEwRGtEUHFhN0ZoR3UwcnBKVERQY09ZNDVqa2V4bklZNk9OM3h4cTlHM0tiMW9aZllmMVptK2MvQituWHBUVkwzb2Z5L20zeThuVTkwS1MvWCtmbGE4dVBrY1Jxd0tvcEhGMFRYd1l2bzFNcDYrVFd4TTZhMG5xQnhFUlg3N1RvdEFYT01qR3ZvUlBtTmI3LytEa0lFN2dxNTFFYyt6YTJGV1dEYnJoNWhSd1NSVzVydEh6dCt6dVNtOHI0N0hyMzArZDNiMWFPa1BkTTdVbFFuRlYrOWZnMzBOdXloNis3WXNyWVVUYnNxaTNIUkQvb1ZHVVBLaWI5VVRMb2oyV1NXMWV6WGthWnVobDJuNThDdU1hejRrMCtIaS9OckxmL2htU1BxWTg2L1dCdnpmTHUvazNuUkNXTW5ENWNzOElOemdrRDh5eDlXejJmQmkrajVldnErZTlCdHlITGp1Yzl2SmUyOXVQT0FSU2hBVlZEbmRySStSSVR4MTluNTVqbmpaK2VscTVacFN5R0ZwTkdjYktYZm52K3hlTmt3M3ZFSjMvVlNKR2F6L0hXNUVtVDhMcngwK1hXaXBMOTYvcHJNc1M1L3FhM04wbSsvK08xKy96RFRLVy8vMHBQeDhMNVBVdDJiOW0wWTNUOVhRbmpqeWhYOWFyZHc1b3JyVE9YMGVrM010R2pqdEo2anpNWkJUWElUSHdOdU9ITTFKWnJUZC9wNzM4NEZwelQxa0x1cUJOcHJDM2s4ZmVaaEJ4TGlub1U4YTBpZWZ4OUlhR1h4UVl0TEVsN21VaG92cEE3d3ltaXlqTlY2dHc4cHpvbmJ6TjZ2UTNxenhhZGI4UDgrdk9GRlAwMWp6cUx1YlRYNWl1YWt5bTlnOTB5cExJYWsrUXFUQzJzeWY0WnlLUFNQVUVVTnYzNDZjdEFheGNWbFdmdHZHNFVhOGdLZGZDYXpLb2FDQjRKMW81UVQ1U29kNUYxQVhPa3lmdUgwWE9na0x1QTJubnY5eWZOMUh2ejkwRmU0VFBHZ2M0VU1Za1M3VUJISVQ1N0tCcG5SMUV6TzQvTVg3TDdEczUxVVZWMTNCWHFxZGlTKzNHbkwxbDZMK0E5T0lmNHdSU2lMbFdNMzJiRkhodWZPOFNvVlpkcEQvWHk3Rk4xY1MxR3FxT2p4Q0g1eWNSVHpqdTdWYUxzek05aHRVZVFJSXRIOU14NkhGVVNxVWRQajladk16WDAreXE0clJkVlR2UGVKdlR2eVdkbjdIajJITUE1MUFNMFM0YzRNUlR2K1JLUjh3dm5ycUZyUGlWVU1RTGZJNjZnV2FrZWdPKzkrYlQwOVhNSXZWYXp2U0hNWXpWanpBanVhR1JLOTU1UnFackNjRlp4bjd2U2NoR0R3OWFubE91RSs1OTZyU2xUVW0yZ1lwZXZJVC91d0R5S3pQUENvNmRQd2FIMGJTYWlod3JQSzNlOXVZOG9iTkU1SDcwRzIxdW5aUUExemdtWXNweWQwcDhlY1d6eSt2Y2R3V281NlFuS0UvVVpzSUlLSnRzSE9IZS9VdGxnakcxREJxYzA4NXc1VnZEdWxLZ28xMVgxSzV3WlRkVW94UGZtaXRTaG9KeTdZdzVndmlLOHBxWENQaWgvanBUdG8ydFpuc05zbG9GbDdIN25DRC92N09lS0V2Vm5IR091ZWdoc1dHZm50RkNhTTJUekdFZ1JndkRzOFBPeG9mN2dmZUlTSmZWRy9lUFhUeUhuZGNHNVd1b2N2THZ1QlRXY3I4bjdBYk1EKzZMWGpvSitjUFRqUFRzL2lkT2VjSFl2WkcxVXhTanpBZjA4cGF3WlRRSkZZaFBtY21RMlJtWjBvanRsUW44bXpvamcvcjNGV2ozVmF0MDRlc281c2t0cVc3dWx5azFWUVJlYTRGN1lHMC9RREovbDhvNDZld0VqNHBLdDZyVUcrQ3pidUZWOUM5SEZiS1YyeWJsQzhoS0lLUlpWVXRYYlI2OUNVZnFpRDFUdTB2S0w5QzF0VXo3aU0wL284eXpIOCtlVEJ3bzV6K25IKzQ1UDd4YzluUDFmclRQOTk5NGJSdlRuVm5JZXZvdzdyK1c5SFZBcThnbzR0OXJyUnhQZk85QTFmRmJtekhKdzZPa3RGM29uQy9RZ2RkQjRPaGNaMVZYTXNCN1p2M2pQNFAxRnJ0azU1QTVkekUwU2JZYXdKK1VqbVgyQmtzWFMwVHY0UER4NHJjblN3ZWZ4YzZXQ1Ira2FySFJidlhtdTJka0RYYXp3dFEybzc3TDNaVTJIa0ZMSG1ucnVNcHJrS2ZMT3ZzK1NwNDdoN1hVVksrcUc2NGFBWVJXWWlGdTB0NEhCM29saG5xdWZkN2FpWlF6UHdIRWxsYzkwdEJ4UkZzcUl1dHpSMkVXd0U4d1JyOEpKODBJQkl4dFZ6ZTMwYUIrWTBwZkJ5NlpkSHRlaWcydktzamQvWDQ1cU1YcXFtVW1NeGRsd0wxYzZaODQ1TzVUUHNSTEtSR1U0bklOaitmZjNPODdoWjJwaTQ3MWhBbk5Fc2syZjRpU2lGelE3M1dDUGttZG5YL3d0a3RzUWxueVZTcGx3elJjeWY1aEdsalRWaGhGYVRGZlMwOVdhSXIyUUYvNzdMbE0wdzJkOUVmOUI1eVFNbTVPQjQ1SWVWVG1QWE1ZSXFSbU9ZcWNPMFM0d1UvbjdjS05lekRnbmozS2cyWHN0bzkxd0RZMXhEUGEzR3dHekpVZWVDVFB4T25sRlJkL2VpQnk0eDRXODR2TFp4WFM5d0ZwMExsWGJYNHkrTzJ2VSsvLzFaMDc5OGU0dFhnanIvRmtlelkyeFMvSU1hYXBzUHRPM1A0UDdYRWF3T3E5YWNyQlF3dWJtZjVxUzNFZWFYR0NIZkF4YmRMV1dTTitkeFA3UVZsQ0JxZTJhNDhob2pZaHF4Q3l2YzVsVGxhZllkVnk1S0w1bmlzK1ZGK0pVRGZuRGptSldFeHY0RWRkdUxvMXdHeS9QcjdWZE1tK3djUjVmMDBKdlRIRXNJd1VsZ0t4WjM2RU14MFR6dHZ6YTVFemZPNWF4ZGN3SktFT3hIaXQxU09CT3YrQzJGVS8ydnE2bFFYK3poSG94MWlTdkJhejhkWUR2dlFKS2t4bHhIbG9rekFrUzEzRVVDL3h1VzRaa2dEcWdsZ1FteW9BVldqVTdJZnNKY2tYdWlyKzZ4QlhVWW9hV1lNYjRhNStHSnZCL1VpOUdrbU9OOXJsQ3dHS2ZNMUZsNHFMZUgzMFo5S2RwVU1MZXI4azJ2ZTRoNVN4T3dRR1BxQ3J5dUtLanREVG0xc25CRnNHdXlaNFp6ZTNYQitYTVYvY2Fyd3NYY003QS9mcFN3YmpPbGZWV1ROa0VueVU5cHVhWUJhQkVvR1dEbDhWcDFKTUp4dUdsZC9vRjRpNW41RTJJdXVZSGxWSFJDeWlOcG5uOUxuSTBiTzcrRjJRQ1JvVXBlamFwNjlQeGZOUXNWcEk1OHJ1WlNvZDdqcXJHOHkrc1BIa2JUMXdmRy9MaUgwYXJwL05vOXJTY2dkb3Y2YTE3Y1VjQ0paL3VDZWRDYVdDMkR6RGpLUGExZnpnbU91RVlEZjFCenU1dWtoK04wbDgvUDhxNVQwS09kQjZuVHpMWnErd2VGakJsWWJWYWhKbzZwck43ZS80TUZvZmlJQXI3Ty9wZm8rNHArMTdTdDZuWFMrNXNuQkxHT2NlUzVlcGdqNWdSRWhjNXlOUDVkWmV2Wkc3SGVrTzMzSk4yUTRidjd6Ni80M1hNMU5zWnpvS3M2NXlqK1RxN1ZOb203L08zNkFBS0VIajk0M2lLcjMwZmEzeVo5MjA4QlhnU3g0RFB5cW5MYlI4ZFBCMWwwTnR0cWUwcG1Sa3p0OXlQemcyNWExR0pBa0daNDEwTjFmVmFzOFhQS2FQZVVUOGxQUlp0bmM4amdzaUxFWnY5NW4relMyckNFbDdLempNWFBMNjVaaHZXa3EvY2R3K3VxMXBhNk1GOFN0bTB1Y3BuV1M2OXlKV05ZdGM4SjdtS05ITkV3K2N0VlNvVjlwb2pLbkVRM2x6b3JYS0ZUc3FicElxeTdlTkFSN0ZEZUhyRXdabjJPb1lyOVM4dlByZExGRzlaL1o0SkRzQlpZS21NazdTN093T3NQUS9pNmhzTis0cjhmVUl2QW5CaXR4U2xjSDJ4Y1MwRDE0S2tmMkUrMWFrZml6eUYxZitFZWVmRDNObUtMcWgwUGVJNnplK2psYWRIbWR2Tk9Tb2V3ZEFjSEJQWFc1V1lkNVl6OFRVOTBLZEhoK2M5d0N2R01RVTRHQVR2TVFWc0NxOVpZQjc2RlhodGpXcjU5ZWdoZGNrRnBxemgycDVHaER2R3VOZzRyeHdCejNRU29aZVpoQmFRMTF6OGJDaXJLdW90RDRNZVlMK3FsSGdLKzhlZVhlMFBISXR4bm5yTXNUNzQzQndEQjhRbHM2QmRNd3pBZndZZndjOUdTNFNNa2FERXNnck04US9IbWxCdUZ2RGlUMHp0RS9heXZ2eDRMYmdsejlFc1lHZGxIQWUrRnpHejcrOURPZGtQbzYrZFN5enQ2K3JybjZWWVdqM25xVFNkQVhyeDlPUXAwVUYwUG9iN2s5YzI4MUdhNng5UTVYSmVTMWJ4Q2Z4VVZUMVQrNEx6aVVYV3FKNlVSL1BCTDk1SHdHc2xsSUwrTTh3NWdPdlNGOWRYZUF6d3Vtb1prYU1EN3o3MCtxUHFYbm4zR2EvTGMyQ2k5TzBUWEFINmVmNkU5U2Uzbi85S1I4ZUJKdjE0N1RLK2l4cThyallWYTR1b1NqWmNWMytCY3EvZ0tPNjFnZ1BnamNqNUhRYkZXWEp6M3RUVkhDZWcvT2hHV0FSbGRIcElmeUVUOGVhUG50MTlHaXRHY0pqd2UxZEJiYndua1R6K1BsbU1YNlpvUExla3ZXYWlqakdsdWVVRUJYTkxIbXNUMmRDUVZzUzgzOWZ0S0t3WkhqKzkvb1plejlDbVV2VFhmSFhpMTEvSVkyTXV0YitqWG1jNFhUd3hiaXpveUFUZEo4RFhBQmNlWnNueTBkR2ptR0JWU1Z3aTkzenlQNlZIQmVxUURkZk93Z1h1QXQ4UFBKYkRlb0ErOFBRbzFEWUoxT09hb1UvUzUyeVVqYXI0Y3d3dmZoWDNheWk5MXAzSmcrN1AwSUlhc1VHK01UbjlVL2hBemhlZTNPMERGR3VKKy8yQ1FwejRCSDg5YzVYb2hHS1V1cWJUZm93RHl2aUhhMEcvYytlQWNpSFZ1ZERsbmRPaUxpK3JIQmRNOFltQUZTNjRhQXU4VGs5cEh3aEdHZkRaUjZheTUxZytyaG1pNFVwVkJ4cWF6ZmdNbnZKMDZIelAweWV2ZFZ5NXlGckVmK2VjNExYdWJGRkdYRmFNeURNN0NsTXZkZUlJWE1sdDA1RzRpMVhoK3hHOGdvdlA3Rnd6UStRVlBBVmRnazhLOU03eDQ1am42bWY4Z1g3cVpkNmJ1d2JRT1N2RFUzRmVBMkN5SElxUGlES3EvL1o2SDgvMnZCMllZZWluSWNlMTBiK3hHL1RQWHdkZDdkMjJSdTg4RjZHOXNXRU01L0xPT05YL3pMbk9HNjVMSXRiVDQvMEo2SlhFSGE0eDVDclJiWTRWeTgyN2Z1anFXdmFhNStnRXE5dmRMTC8zVDhzNzM2dndPVjVuMXpubVJXN0lWWjFKM1pxcmlCUE1HOFhFWGQvL0UrZWZuT3AvQjZhYyt6cDdqbzNWYytGM3ViTDI1a2JzSy9iYkJZNk9XTS9mdU5kNXoraFdIR0c1cUpFVzFvSFFiOTBzalpWOWNhL0hSNzhmcVVGL0NxcS9OZTd4bnZTb1NWOVYwQXZKMk0vb2VtdXlqbytPdmlCcm1LK1B6c2FaUFlkL3paNjNoa0t1YTZRK3JKWENNeURPbW5YV05qaURpcGhycm1CcmpjU2ZIeXJ4NkhmWE5QN01aRDJ6UFFqM3F0dnJETHIrVnZnYld5TlZ2Mzd2cXVKekVucngxV3RHVUc0SG5qbGRNeXVDOFpnUTE3WFZaYzhUWWhESG1INUxjeGVrTzJmaHp0dE9qK0RXR0tPV3dFdXEvMnkzZkErUzV3dk9XY0NYbVYvOXZtdkhnNnY5ODl6NTY4NjU3eW5uellMY08vNDlMdGNCMDI2cW8rdTJZUGNwZDQzSzZ5ZkZJRFg0dFg1VzdwaDEvVGVxTlZ0MDdlVHI1OTE5RmVXR1dqajAzSFM2VjQ1WHhUeUIxSUIwQmkyNGlheDRYcjhrbWgxVUE0NXpGcHpJMytJY2cyblk0YnhCNlBFQXpyNk4vNzdzZDUrV2N6cGpLM0hUQ24yaWtiRDJXc1lHVk1wakZETm5Mc2ZhME5oTnRDMGRrL2JOOUI2dTYwTmZXWUl1RFBRdWRmeTNFeHo3MjUvbEZ0bUtkckpOWStmcFVZWGV6bTF1Z0cycG9SMUhpV3RCajc3Z0dNTjVETnVSOEJ5aXJIeC9pWDhQM09jS2l2R2tkb016dXUwUTE1bWtuSXZhQ0pmZHBOZFRFenROenBHbUdFbUlwNkx6a2hJZW9VZXlIVlZyMlJVMWFXUnZYdG5ITEovdDFwc3hzak0waisrUHFWYzUvcTVwYjRpOWozSU9XSHo3bXpwbUZ4eFdmUjJ0QjNvN2NzeHBOaVIxTFQwLzd0ZFpPYWZlMkZ4cXRuNXcvVjNGUUJaWEZqR0tIY3VJUE5DWGl5amVqUERweUxsSVhpZnFEUWdZeU1vK29EZ3poM3JwMnJFWm4rRzBsb0g4bldqU0lRT3YwZEN2ZFB1cXErdFZwVlA2ZWRlUldsalRqMTliZHMzSmx6b3VTQTBkamVvNmlSQnQ1bnQxU20xOXV3OWhGdXZHeEtPL1ZkOXRzekdYcUpwLzBESk9ycTZCK3dFK2I0WDlmblJXTU9PT2JNdElYQk9sZ3o3UkRxVm4wN3R0T2RHZ0gwVUI0WnV2SE01eEJrNVJPdXdXOURvWTN4em5ENGxyanR2RExud25PTnZCQ1czRmEvcUt1UTdLZnNlUDMvSGpkL3lvSFQ5U3g3UWI0bFNOeUJIbVJCL0JrVmQ5VDN4ZFdOT3pYSStWek5oSi96cXZlM250a1FBbXVMYzM1cHZKY2I3Unh1Vk9lQTJjaFlUOVhvSGQvN2pyWkpPMWZkTWR5b244R05IZW14ejYvZEVTSEtQZytmTGZiVVNkRUk3aDcrZjRzeW91TnJnNzlVZVg5Wi9BeDhJeEQxVndUZXV2NDBEWGZqaG0rNitnK1R5ejhueER3cldwUDhhTnVoZmhIQmJYVHNQWm90MGJTbTExdmxna1RJdVp6THQ0blpsalgyYXE3Q3Y0dXUxamtITE1JYjRXOEtVY0t3dzlTMDJjR2NlQWhRTWQ0bnpWK1haeVdrYm82QXN5MytHMUxwdTVUU1BpNGp4aHpzWUh4NHlvMWt0RjdtNXRsbDZNcXJoME84cUhmZHg2cm5JaXVuamRQK1R3MzFodk9OY1VKblY1Z0hNY1BVcHk1MENWMVUrUkYyc3JqL0NvRjZ5ZjRrRGZvR1FQOWtDVE9ISTBkQ0k4TGFKelpKdnROdFdia3UvWHNBOTJGci9lYjJxT0RTdk1oQVNkcG5wenhnYTRPZGxaYUUzeE03M0FSS3FJblhIaUtBWFhPMUgvbWVKZmFUNTc4RkxnbmF3ZGE1dzVXNVRVZEtLa21FL242T25uWTFDQ25TV2YxVG42c1J3R0wrOHdLM05tTXN5REgzT3ZDRzUxd1p5RnlmcXJjbnEvMWpPQ2V6V2RNY2R6ME01ZWFJWFpNcTBKc3FCN1BkdXVQdmZ4dFFEVHRoSWQ5eXRpMHM5MHBFOXNheXd0V21pTnoxWmZjV1N2MTNqTmpXNWRnOXd6UWNOTGRFb1YxbG85Tjh0bnZJNFByb1hYOE9UUmMvd211ZEk1d00rKzRicGFzUGQxUlhka0RmOC85VWJJZVl1MjJUNTRyU21iYnhlOXROSU8yM3Q3L2xrcTd4dk9LM09IV3phakcvU0RrSG8vcEhkOVNuNVZCMFFkUHlmd08yaHdma1g0RERvNGFkR2o0VTZ2bitGTHFBTWYzZjlsbXJia2RZZUJqaFRITXRwMHZ2YmJSK0dmOVZGWVg4d1pHbWc4RnVjYmhYeVMxM3k1bytLbExpSGtsdjNSL2JNVDFnYmx2ZXFuaWw1d2RSN2FWSU5XL0g1dlpKNVh3R241Y1VkeHpIWkkrajZRVytPOGZ3UGVYcTBSbWUwUnJYMVcveDRHdllqWFJTenVVaDErNW1DNTlwUzI1TWVkeElNY25lWHhSdWhETGRlcjBIOGU3d2lIVUQwU0Q0VDc1NlJmdXg1VlY0SFozdUE4YUtLRW9iK2Rtclc0bURleDg0YnN4ZFBFTWFjdkxvNmpXczRONUR3UmdTOVluREZxa20yZWp6WDZQQ2ZYYkZjNnZUZnA4ZUNZNTdmUUhuL3Y1dDlaMEVTN3E3RWpZdmg1bjNEdDlWR0dZMDhONTJ6aUJRVDEydVVlSENTNVA4YTVUVGo3R3ZFWXd6R0duRUdaaTgvK1pmWFpXRnVIcHk1dnE2QTl4MzA2Ry9kako4VEhDK2ZXQmR4eW9IUlNWemtmYlhERmh2V1VCaWJvWlFGUHdMR01NTkE3YWRWMzk1djBiMEMzVHdiY3lPUDdqYm5QNTgrNWRyV2U5K2V1VFRXNjU5WDNzTGxEZmZXWktaeWQwTWV1K014N2VqOHErN3Bpbi82QmZWdXE3WFcrRlRNZk9YT0h1Z2IxamREYmprblBNb0k2b1BsY0JPZnAyalMxelhaR3ZWb0ZqRE9wYi9CZUNtSjBBTTB5d2lNV3o4N3FtUWlwQmRhRU8xeVJpMytveG1uYWc4MXhZZzk4SnJWbUlVMzJZT0crVisyLzY3cDFVc3g1d0dPeTVjVm93N25qT3ZtM3ZSMUgzcGI0UE9FOUJoeXdXQWJPWEtYdVlLTmVvUkhaNXJSZDl4NlZhaGlMMTdUR0ZiNVh6VDhubWNXaGJ3OS9wbXdPdUdnUVcrdjNPMnJOdG9hemd0N3E2OGZuV2xKeGpkN3YyZXpaczYvcUQ1Zld4ZUxhc0l6VXRqWTNheVJQYVRQZjZidjVYK1VjK1FiR0s3L3VVNjU3dEFXOWRzazJvOFJQeVh6QVU5cTR4Z0FzRGRWd0l6bHhDNlYrakE2bFBZMCtxMTBJSHhEbjJST2tHZ010OTFVczBXZW9QeHZXejZIZm1pNzhXRHY0U3BSN1NEZVBNNVd6bXBMelN1Q2I0ODh6WVI0TDBtVmZmZEF2bkZFNGI0Nzl1TE1IamROWjd2RUpQR1d6ZmNUWDlGZFBsV2NUMGtQUXBIRDFqZ3hjQmVCVTVGamFBT0toa2J5WjBGdFpGOWRBR0hweEVEbmRwK1dnUjNqV3RxZ3BvKzhQWGlzNEVCOUxCTE0xcnAwL1kzd2hvWWZZMHlZejBDOGczcy9zdkNTeG0rbTNhaXRQcjhRSU5PK3BOb3hqQWpiNVo2d1hqajluL3NwdUgrMkJUeHlqMENIM0lQOE00RDg5M2VHYWsrcjJSTEEzWWI1aUFDZVUxS3JpR25vNlZPYS9HdFZSQVk5bHhqOUZlNzgvYmZOWW5GYXNzY3YrVlRab2pkZkxCK1l5blJYQmU2UE5WRUVIVWg5RjFlZmh4NTdMRWVjSy90YUpuQjdYSnVIYUpYNk1Nc2RzUzZ5V0szclZGMTkvaVVmTzl6bnAyd0kvUEFZODZ6S3cxQXE5Q1BMZk5PNFV0ZGU2NnM1WlBSOEVyMmE4bi9KN1JPck9kV0FaS2Y3Y1huK3pITTF4L1cxd1ArSGhsbUhEMjRWenhXeUZ3VEMrYysvaHVzL3Q0YTN2Ui9Jd21aNExnZ2QvMlhvZzNIbDhmK21aa3V1SnNUT2xTMktnMkd2UHVUUk40a1daVDAwVHY1cG12alZDZmhUNnlnZDZWWlVlVlVLdXVDSjlPOXVNRHNSYldrMDlKVWh0VTk3ajlXbW42bzd5eDJQQXgrblFXeWZheDdIUGNSZjBXbkRtVXozRkk0NURaQTBFR1QvVHhIT3Z4anBlOUkyajAwZHJ4ekl5Mm04Nk9lWjQ1OFRSdXZnM3lMMzFVK0xoNytnb3hqVVorSnJoZFFLelVPSkg3NmNFeisrWktQUndUR21OQ253dXl0VkxxbnNDMER0dHVUb2l1QVRSQTV0cmpVTVBEZDlEOEIrM1orbzJNRFVjZXlYSFJCdHl6dFU2bTZQY1QzLzhUcjFTaUU1WndWK2UxMmUxWXpyakpwTFl6bjN0Z1JQMU5tc1kwK2ZQNmJoS005T01EcUltZnhYR3I4Q0xsbnA3TTZaYXAremZNTHY0bW55THBMK0xQK3RVYXRzMHJHdFpidFc0dDVEN3FITnRDekYvU21qdWh1UFZ3dDhpSEs5MTJ6eG56dXkwUkZ6WHMrcFpvRU5nU2w4cSswSmRBLzdHb0xMUDlMeWF4bHJpSzR0VjVUVTFkSENWOWpGUW5oNk9wMmw2cnlGM0kvZXlrS082NXROeW9taDd4enkvY0J3ZXpHcWNvNWUyb3pkZDIvdjZPUnJHNDZNMzY3emdlcy9yamV2Z1VDKzFEY3Q5Smk1bmM2dXdxTk5rM3B2TmhmN3dZbzUzVHhmZ2RmWitmSjEvZlgvVjl1b1E3Zmg3ekZRVy8vLzdNSkwrZnAxM3ZNbE1kb1gzUDJ6UDFKZ1RreDdrbmQ1YjZYdFl6bHRWYStPemFWbjJHcHJYbk1wZUEydnh0YXBlS05OVnJJdGx2ZUpmbStlZDM1cnNQVk03RGMxOTlIWS8vcFIvemtxL0JqbThpYzNReDBlL3Yybm1vWmZyRytJYWNvZHJsRnMrZW1UK1NuVVN5WGxLY0lUTDkxSk1MZlhnQS95NEUyczdyd1RYVUp2M2hzOFpVejQxeFh4TTJQdTZvaGF5bGdSVU00N29WUk11c3ZCYWlsZkVhdzk0em5WMDQrQWFkYkZYcnRtV2FucDlWT2VqT3ZjbWJPcXJ4RDBObWNZNjlReEt2QmJhekdOTmNpMG5XdlQ4cGFBRjJITDFEbWpCZVdicC9oWjZ3OUVHWDl2WGcrOU9IKzM5N21NdzAxVzQreHUrSkwxTExrVkEraW9oNDVrTGMxS0dUK0Y0NUJtdW85S25SM2t4MU9oTDNKaURDTDJFSER1anliN0NlYit4YlVaSllCblI4Q0c2YStySjFjSG5veG5XU2c5Qkd4RDZna29ZMmNvZTM0K0U2RS9ETEgwNzdLb3ZlTS9RZjg4REpaSnNISTlpdjFvTHE4ZThUeCtFdjFjaVhIODIxZExlOFpsRndTY1R4ejc4Y3lOeUZPM3diOE5qOXNmSHdETFdEcXJXZnIzVGE1a1RMZ1dhT1piRE1DQjgzZm1DSm15dTg0UHJ2amJ6c0t6dy91QTZWUlNUZVk1c2svQzZCYTJYK2g0TkRUU1ZiTXZZT2xiRCtLRk5RejhPb2dLdVY5U2JvWDFWUDBacng0eVVYQitYOUhTcVptaTFjUUFFMDFZOVMvK0pQT1VHTlEzTkI2bXV5bk1sQjZzV2I1bjdPT2ZhRmE4UDUxOVZjSmJ1ODJSc0FYZUU2M2hqTTdSd1hqbHRpOWdRb3pWYTJpM1FrNEJjbU05Tm5tdngxUEQrR0RqbWVaL1BBUmZMdk1jaitLRHlmWFlDdjdxWkZIMmJkanZmSmd0WkcxYno4aHBpSmVyVWhSL2xicFRQM09yaFhubk9jMWZYeTcyYjcwbExuNXhySlo2aGNJNlUvSjQ4WTBGUCsrNXJBMTFMSFFWSm44Qmh3bjZlNjUzTWw2SmVmUTlkMEFvZWVhMXhObHRNUkF3ZDZYSHhYdC9vWUFPR1hKVkF4MmR4UHZxdEVkTVZiTGw2dEhidmV3cFRMdEpFMUlHQmZxZHJ0bVhIR24zS1UxbUlZdzE4bEMrMXc4cjFTYWpYVFFiY3dkWTArN3kyUndNYzVJMjU3eTNzSS9neDU5cktoZTlDTllBdlk4amhGOUtiWnM5b3hiemV1Uy91aGMrWW9FZGRFWjlJbnVaQzdhdngzamZNNi9vYlZ1Zm1ud0VoWXlwcTRDNXdEZEdKcWZmckM4TlNsdWNsTlhYUk9TN2duTmpXdEFaZnVXRnMxc2ZrOVErL0xqcllTbWVEMThQanJ4MnRBMlRJbmw2TFE5NzAydUExV09PNlY3RmlSbkNZeFQwbWF1dTE4RDQwZGc3NFlnajVWcG0zL1RYTzgvRFFjNVR4L210Z0pCdm1Ta2ZROVYwLy9Mb24yekpDejBSU0hZejBwN2pSSDFrLzl6d3pvSmN5amZ4dFVWOEp2SGppYU9NQXhtSWNCZmc5Y1pDSmRRTlpONXM2bjVYcVRjTk1LUEZhUWVTdkNsNmJlOXNLdnhkNE5kdFIvZlZVa1d0ZDkzY0dIOG1WQWZzSG5uS2tydHpaTFpMRDJsdTA4L0Q5V2VWK0F0Q2I2Mi9JUEZBLzcreDQ5UEQ5a1g4ZlkwUzlTVC8zdlRibm82MW9pZGl2OGJqbmFvZGpjWVQ3bU5TSkQ5ZWVxaytQM252WkcyaDR5Y2IwNWYwRCsyRGM5bHZUeUlQek1pcjRQRG9XYURiUTYrTjhleHA1K0d5TUkxakRnUkx1S3IwTVdBNHBhR25tZm5zb2UyeGRVMXVMb3c2dWU4KzAwK3ZrV2VVemkyS2VoWE9UYjQvcGp5UmVheXhObXZaSGVqai9uekxlYzR0Z3ljQWpLdlphNk9CMEN4cGVwOEEwRXNvbExmUlJLdGJsd1V2VnhGUGFXOGNhY0QrcGZ4L251Ym9YYzMyZmlPWW42R3NTZllTV3EzOEZMWHlpclN6NnVaWDJOMHQ5cUpyMVhxUWwxU3l0V0x0VnZsU05QVXZKT2FPaGlqalRvSmRiRzQ5K28yOWQ1QkRnZFF5NWpRT2VNL2orZ01mVmhVZlo0elJnR3RaS1A3M1hST1pCVjlwUVZCdTZxRnZML0FodWFKa2NIdFRQcHQ2Vml3OTZYaTc0Nyt5WWEwZEViM29FdmoxT3FpcWVjcFpCVndKcXZGN3R2bVg5SG5YRFdsRFhzanE1YThPelBYcnJxNkVYNHhyMy9LSDZaMnFGSjl0c2IwQ2JBVFFVMUtNUG1xekJ1Mk5OMzdtT2V2N01tSGRvclhNZHRDekE3NWY0MWxLOTlhMGZkMW9OenZhVnAzVHdtcTNDaUdTdXRmdlFmVmdRdjloOEprTCt2NkJWNlpsYTRoSE5CYnErRnJtR1FmL0JPV3h0cnBwRVB1dmsvUUcxZ0ZyZFYvaDNlN0tLZlBHaVgycHFtMDhFUzcrczhqeSsyVE02L0VOYVFibldlZTArTHVlUHNWN2YwWXNYZXcvSHV0bUpZZFgzSWxiZGI2RzlaMnJwWFd4aG5lZllGT3RkRnhmQjEyTjBDSFMwdmQzRC82VG5aYWtYeG0wL3pFdHVDTVdVM1B3Y3hYVlk0Q1pUSFo4d0pGeDJybjBoNHVUdSswcmljNklWSFAxNE9pTzZKV2hEOVpqWnJEWUx6TFAwV1YvTmVwNlpaUDdkd0dlVXpNdjdZOWt6NWRDUG95LzU3RlRBRVc5SDE5cm1LOVdnOVFiQnhON1hCbGs1cHNONitCSDMyQ1MrZ2dkYmlSTG5NMnYrQXo2aDNBczAxM1cvMUVibjJrUnMzWWpmSFRnSTkrTW8xOU9udVB4L1JyT3JmcHhmZTRwOElqcHkweXFOcUorcHZaUjdoVFdzRmFhQ0IyYWhod0VlWEhmbkUyekc4TzRwNTQxZjBZOEtGSmczN1lLdUt0bm1udVZCS2RQR0d1aVI5SHYyOEh2MjhIdjI4SHYyOEh2MjhIdjI4SHYyOEh2MjhNL05IdERCYWFydENYNHdsUjZSaWFpVktIaEtIWjFsalg2bHFIRkp1S1lrWG9HMncvajlnZmxTaFg1djZUN3RjdjFXanJ0bjJKTGVrdUpmdU1ZcnhSMmRDTFowR3ZtbjJoaEJXbE5NSG4rZTk4ZUhiNC9IRCs0OEV5V3UyYTZUR3pYa0E5ZnRJWHhrNzlYUlQ1WGdubFg0OGNCc0NubzBqK25OcGFEUnJsZjBBMi9PRnNqN2hQMWE4SFlpR2hqRUc5TUJQaVRUNmdkdGpOcDdsZmJTeUI0M0owdGI2ZXc5TTVJSUI1RFVWMHd2OWFyZW42azc0R2ZnbjFYVlVyVzRtZzNtTlJEN0t6a2N0YThYVk9xYU5MZ1d6dmVVS24yRjYvaU0yUHRXcCtXQ2ZiOFo0V1NMOVc0K1IxbXdQai9oR3N3cWNOaEVxenIwVnlydlRYRWYzWm5RLzZpc2EzOHhMZHcreWh4ejJuMjc5L3l1OXhmeUZiU1pnS2R1bExINmJLQnJHMGZ2SEJnUG5tTmpMZTU3czhJNW5Kc3lyeHQ0VnE4MWNqVmNueHk5VmVmZ3RhYkFhL0pYNmhiWCtvR2l0WWZLT2ZIdTVYRjZoSE94c3Q1UVRlM1pDZzMrc3Z0Yytyc3I3cVJpbStlZG94TWQxSXY2cStpLzJSZjFoUVcvd0puYW0wZWpwYWRySzhjOGtiNmpOVmw2WmljTHVzL1NpT2plcExZNWh2cVE1OUt0YWVodnA5ZmF2MVFidzU2cGlRT2MrWXR6aDNsM2NzL09YQXVFK1BRV1BmeUJleHhKNzJZcWMvN3dXL2FjakxLd2M2RVp2SDJsNXdqcnlYOWJxWksvUmJRWG9FTGNwUjZxeForYlJ1cFlkRitMdVJEajVHYnZ5N2VXOVBySC8vMnYvL1BIMW8zZi92anZQL3dmUWZKbjh2Ymp1UExmOG4vOEszUGZ0dnNmaC9oZnEvZi92WHRQOXNzZmI0bjd3dzlYeDdma1g2a2JSMy84MXgrQnUzZi8rTzgvaGpOcDM0MjFrNHR5UmNLQnJwMWNFNUFIQjRoTzI5SEJ6Y0pzR0VmSFljcytkMk9pWERub2pXVWNsVDJVVDdpblJHMkNWT2JMSGE2T1Erakd3VTdGdTZ4OURDNVhTckV6djNjVWRCakdlOW1PMFNvd284VFJVVXIrdHZBWisvWnB1QjVrdy9YeksxZlpFeDE4RlJabFVEYmM1c3FzdyswdUJEV2FMZHJqYTNhM2dLeUh1KzIwakNQT0xrVWwxNnZYcjVpYkUzdEMxRWxwZGRNVmdYNC9jQ0laM244ZEdya1d5L3pWazlkSEtWRVR6cDErZWRTMjZFUzNQOTU1Y1NCN3VwYmUvdDc0YjZ1WnJYU2d1cGdMeXBZd1hlY0t2VXdORFJBcFRNa205RFExaGFtRFpieVFLV3F1bWphY3FYLzdTdWV3d00veDVYMDVKUGZ3d0tNbno2VDRjNW16TG5xK3FtK2ZLUGV1alUvQVFJOE85c1ZraG5hNWx0TTd2NzlUQ2U4SCtpN3psUGJFdGtCNTQ4QlVLWVl4S0tETlJiWCtpVFc1K250em9sN0pLb2FydndmSXA4bWQ3MVJRUUNKT00xeHB6UnBMdGlubjZqbFV5WFhRRTltLy9BUVFsSUw0dlZaR3BwYjRlaGlPZUNRYXZ6dW1IT1luQ3JpUEhpWklOZEI2UExlVk1QTE1YdUhFcnA3VTNWenYzTUdWSXF1b1luRW5mU01xRktKcnlzSHBxdFprY1ZvNmNaVGdFOWMxbjRwdWEzMks4S0NPS3VMcGJCZVZnbHQrSEVsd0RldFNyWWFjN0M0K1RWcEk4blNCS1pncm1SOEdQZUt5UTVUQ2NEWk1YWGVvYWh0MXV0MHhCYmlyenlpZTFxVlZyUnI2ZWxUQ09xbnI5S3VxaTE0a1RPR25rWVAzMFpVQ042amlaZlFacytwL1I1eGpZZUlWZVZ2dXZNQmNBTmxrL0diMVJCeVNRUWs3VjhqRHp5TkdhVUFkaHgybHZYdUx3WjBLbjZKN202cndYWFFNZ0cxUFhiK29LOFFKSEpkdS9WMVE1ZWtiRVdRa1hWWDJ0akJOM0hweDlBVXFKRkFhdU5NUjZzbUVoV08yWXk5N1g3cjlxZVQzUjErR2FXZnJXcFA4ZkZQR1I4K1VaUytPcExkWmh5cTVSNnVBT1BVZUhSMHBqbms2K2txMEhacDAzVVBISDZYT3JCUDYrbVpQNzhXQmRXSTljN0xPbmRKdXVMWlhaTmZnTm5laklxNDdUWi9oOTVNcUxzd1Y2cmdMaDdnT2NpVXJ6ZEFXOGtSMGVHUHJocTJOQzNXM1c5a3NpZnRFc1VvTzMwQ1JqemcvZ3RPeDdxU2VJakVHNWNIcHEwZDg1bkNGQnowQ0JWcS9oVmE0UWhYZGpzbGs3dWJmZkNGdUlsUzEwU0l4OGpaelhUVzhsVnFwYmpNM29SdUdQL3Z4MjBwOUQvclRrNSs5SDRkS3NBdTY3Ui9mK3FPRGEzNDlRaVZ0b1lOclRkdXdqcmI0ekRGa0hQLzh0TE54TENmeXVwM01OZjA5UGM4bEhFTkFQVURSVHU1TXh1dE5JWW9KdUNwcDc1M3VtS3A1eVpCblhGZmRGZFdBbnA4MU4ySk5PUkttbitkR2RaMmlGb1NsUjZhdGdMUmxMbkxnSGd6SzlwN2dPTS9XQUk3N2VXVjYvYXlxV1gyNTBuNTl4RTZ1eUpHalN1QzhoVGpwV3RPc1hKM2pNNmlkYXNiZUhhYm9pcWdkWExpVUNxNWNDMWtiaWRkbnJ1MnUza21jL24xRTRHZW0zL1ZabDUzRXc3blJnem92ZHV0UkRuSU5wdHYxMFE0N3U0Vm1nWG11Y3Vkb29NSWlOMGZrOXNqMFczQ3gyem1ybk4wNWpEczRScWN3eFJJWXRqUU9FK1daQnpsdlZrK2xHMXlyRlJ5cXBwSDEwYzZGYVc3cE5TL3JwQVlUakNhVHFCc3FMMXFLenlvYzQ1aURNNGxaL1BsdFFKbGZRUklnckZ1OGk4WDM4RnVGZ3BCblFWNEc1NmVuZDFxT05VZ0cvYkZzSzB0UU0vQk03Y2xTUk5XUkNwZVcrcDN6RTUra3JqL0NJb0NKS3NSeDF4ekx0SnN0dStaWmNzMG53YldIS3ZYcXp0RmZxWWxyR3V0SEtmZGNUWUxuSC8wZWZDSXRvaDNaZEprcXVXb1NxVE1jVU5RY0VvZTU5NHIxVjNPSzNLUXJIK0V6ZHo5Yk5GVjMrY2xUNCtJa2srU3BjTzNSSXhERU5TWlYxRTFrY3RmMWl5QnBsdThmbmdwZjlFUWFLQzhVM2tlUVRSblVRbDIwR0ErbmlMZytYUHpzdU9ocGkxbjNhVGsxdFZLbGlkdzFsS2gwTzNxRTR3L085OXJVRVV6QzY5VkxjM1NsbjZwclVQSld3cENvSmR5Ym9GNHFUQzdPbzRwN1dQRXNuNFltOUJwVEw0WjZmNC9yU05la05mRzJSR0ZRN0d5TDNXejhQYkxSRWlGakpIU2lWNEU1L2dFSzFqQ1ZKODVGRE1HRXo1OUF2NyttL1MxSzRMc29LSEZXeGU0MGZVNmdlam1aeVM0b1Y2SmtQNHc2NGREYXFVTkVWVEpYeTZPWlNnY3JrNHMvVHpkL0Q3T3ZHeU85Nlp3UWVmR1V1SDYrMUo2MmFQdzlvcG9EdmgrNTZ1dDhsUEw5enREWEc4ZDB3c0E4UTZ5Kzc1cXI3VzFyQjg2Rm8zc0tjUmRxdk9ONUwvMjR3a25qcWNkdGRVNjhuOG41Q21yRkhxMGx5VmtWU2tGZnpRWWFtczI3YXN1MXB1OWVDMG5FaVpyRVA5czhaK1MxdmFWdm9WTDBXTmw2b2IyUFA3K3R2aDVOdWYzOFZ6bzZEalRweDJ1MzQxbWI1ejhIcVJxOHJqWi9HbDEvZCt1ZStaUjVOaS9MNVJvcHlUTUh5dWszTWhtaWJzTjZqN1BjQktYQVRId05PS1hNeVAyaXYvL2hXRkUyNkduV1F1Nm9FMm1zTGVUeDk1bUVIRXZDWnczMEhWVWtqNzh2SlBTeTJLQ0ZKV2t2RXduTkYzSm5PRVZVbGVSK2ZEdVNNNndkZXZxNVRmL09iTG9JakxuMGxORC9uMC9SZUQ1YmRMNVo4dlN2bVlTKzBiKzd0bWZ0dGIrZE1LYnV3YkdnSDdMM0ZJNW1ocjNDMlgxM1lodk93d1RsNkhROHYxUFg5WW5hb2gvak03ZGRWTmVkdFhNRlhWRk45NjVTZEMwMUlCN1Q2ek1TY2tmSlczVTQ2VWZsc3hCQkhaUG1RZUFPQUwzbE12WFF3SHIrak1wUlBybXIvNzA0R3k5bmpZNTNiN0h3dllRNjNSQVllTU5QbkdtVmFJUjZiSzVpUHlGM2REd01lb1hjNnVDWWFFUFhiWW5pbzdaM1FGRm9oL051emhUNzhQY3NaOTZWS284TmlkS1I1SnB0Y3NiZmVuK2ZxcmoxYnFQOGhnSXpwTkZrblNCWllOWlVwL2MvWVQyeG5MVlNVR2tTbUUzRXJZczZsdWE5TktKQ0I2clN6K1hzc2V0blVZT3R3cEJZL1ZGalYvMWlEY3RtQXMvbjBjc3pSeUQ1NlducHhhamxBQUthc0lpR2ozTnZvcWhBZFJhWUpBK21MazBTT05IMkozUm1vZjBBZDRGTGROUkRISmZHUjg4Q2xFTGtWTG1RLzFvdWVEOVBMYmVwNjFBZHBrTWpWbTg1bzY3RUdaZnNCY2F3RStwYXdZWGw2TVYxMXRBSFhPUUlHdVlYV0VlMUhlZXFuZVJLRlNCSkhHWnU3dUtjL3FlcDB1dmp4R3VOUysveHJUa0RlOCtWZXJGdy9wTlpzbnFDV1diTDJGR1ZCT2JxVTZMV2ZuOXUwbHlScFZZdUZMdVdrUVVhekYveFdRN0tCdmNWYkc3MElPSW85VnZUR2V0TGdyTEJndDBmZ2xhM0xTUEI4VFBvcXJ5V2hQazdPS1FCQXF4a3pvRHJheVBLV1FQM1ZmRWI3WVZhczUyYkdKTGE5NGE0cjQ1bFd4bmpXQndINXZsQzVRZnVEekFIQ1FNYXJXMEZ4MTVIOW01Z1VxNi9iM1NnU2tEMzh1RkdETkE2TVlxNFdnVHF2SDRQWVFUdWdKSTJFdFlFT0FZTzhIWHdHalRQbktuN0Ztc1JaV0Juam9rT3ZGNmNWUGVwaGl0VkZka2w0S0xRSHkxZDg0b3BzWFRNTnM1MU9idTVwRTlWWngvdGJiTzljM0F1WGYrK2pQbDcyRXhmeDg5eS9NTnZvVDNwcndTRTlTNm9KMEE4NlUvQndiQXFuZ0FlWjZaK3NjM0Z3ZDJDbXhYSHZWVEdtc3I5VVRaenZudHU3T2tzK3JYeU9uM3FSUGZ5dmd6NmhzeWV2NEFldi9nNVdvbllqRzhyOVg5OW43ei9meDlFV2ZyUklkbS8vZmgvQjJYSnFpempaNk1zMTREaVVEcXBtRkVQWVpXaUEzNmlIbjJpRkMyelhPaWRMTkNEMUxIR0wwVVBmaFc4WG1ZbHI1dnJFYStXZlAwcys3R1czUHZlREwrTEkxOWdua04vL2I3MDgyc1cvUDk5Wlh5RTNkRVR1bGZRc2Nncll2cTg5Z1NiVHZ3QmJmTTh3YnNKWDJlaVFJZEE2RGhLUzlpbEVYU1F2d3k2YmViTmRTam9KTVdnZzNhTlpEUTdteHZJd291b2RmOXZYR1pvN0xxTGk1ODNSMkx5U3VUR1o3NzBPNnI5dWZPOU1tdFR6UWJtTzR1Zms3YlBPVVY4dmF2T2plOGhJanpaNXdyV1d1amg2bUhlWTlHSW9OK0U2c1JycVpHMzBTWXpaR2VMSzJUbWJZNXBqclFzSWxaS1VSKy9FWW0vRVltL0VZbS9FWW4vanlBU25WaVR2ZjdreTZDLzc5UkFMUFp5Ylg0MDkzVzBGajBJSEdzTW5lV0M3enBNc3N0MEIrdDBTNmxmdCtENThCQ3RyTjcxZFFmNk9RcjZvNktHRWNrQmQ5NFdSV1F5SGVZKzJNUTNoeUdHd0lPTGUzWGk2a2p2cEhBOTZDWjNjS3c4K2l2MTRGaEI1SytlcUM4cjcxSVRQNjlUdVhjZDlZWVQrT2ZheWRmUGdHajBsSGJ5Tm1QVkN2Z1ZIZjNXcUNZcVlDQ1BUaCt2VnFrMmErMksvZlo1U1A2YmtHc1ZQZDkwOU9TU0NjUjJvTlA4bnVoUFVWNW43dGNzcmptak5ZTDh3WTgxeVdzTmxsNXJrRkFrMDlneEk1elhSckNQdTZmcnYwTjBSY3YwVUtuZTZCT3RwdHNSUVgzaXZCRThqN05ISUVCcklBQnJQOHZIVHpqL1dSUlFuYTRrNnhRL0prN1FEaldnT3JTVlJ6U0xnSGNlZ0wvYkZVT0hlOFI0TFpUUnpndnJuSUMzY282c2k3WmVURGpsaE1sRDFqMUJ1d2orU0VURCtURG9kUTVlZjFPaXNYZGRsdzM2WTludlUrM1RCNnpGZWdpcXUyanN5Ry9oL0VUTFBkejdvK3piNnV0eEVxR1htWVFXZ05hNCtObFFWbFhVV3g0R1BSUldvOWp5emhQTjl6ZDR2ZG40M05wdTRENjcxaVFaOU1kSHNaNGU2R09jTTJldXJrR2VFSlJySnRkR1ZEV2ZwSHdVTmZQUEk2eHU4NEkxQ2RjcGZycmNXbHZ5SElIdnUrbnRUZUQ4eWpqR2ZDOGdyMmJ2NzBNNTJRK2pyNTNpejVQZDYrcnJYVlFOMTNpaE9XZEQvWWhQSTY0cXBuMzRtcXBuYWw4ODVXbTV5TXBSbEJmb0ZIazBIN3crQ0JYOVViUWU2eGZsdXE0cnBxdGxSR1N0aEZMUWZ3YmtJNjNGaFBWRjhpUzdaVVNPRG5WVTZQVkgxYjZaT0g3UDFITmdWaU92ZnlaaWl5RW1BcDNXZ0ZVSWE3b212cTJlczVFK2FZWml4cytGMWd2a1hBaVBRYXJHdGpVZ1o1bm81VWoxTFc1T2F5cjB5SERzYzNTdDdhZlA3MDUzZzNQSXlESDMyYUFidGw2Slp2b2V6cTcrYVBtcVM3dHl6NElMdE9Ddkh2OW02aUV3NVJWNENTczJ2UStuWmFDZ3lJVWNjYkQwek00aDBNT01JY01IdXBaVjZ2VzhqRTVPOTdUODFnZFAyT1U0bGo0ZUw2UGtERDdyR2ZOdm43WThKTjFCbVQ0TFRPV3A3RlY3UE1TMmhaTGc1WDA1Nmo1bmcrNzc4blgxL0hkREJEclBleGhTMlc0WlJ3KzhCaUFYcHhyQzVIeHhZdEJNd1hsdzR2Ukh5VUNQcW5UT0VlbzFpcFBuMFhyNWk4ZkpodmNvWjQ1VXhzbTZ6eEhuM2ZpWjRmdmdtT2Q0R010aG9JL2ZIV3YwYnNodGJ6aDcvM1BZdlVBK3A4dmxxNXpzWDlkZmsySGgvSlordkZxSjlIMlc2M2JjUkRRSzZOU0c1M0lKNnBYM0xuTTBiZTZESFFwK3ZYejZSbEYwNURVdE5ZUWVHUEYvaE4rN0NtcmpjeHJKNCsrVHhmaGxpc1p6Uzlwckp1b1lVOG9DbktCZ2JzbGpiU0liR3RLS0NGbktGS3pJU2ZPY3l1dHY2UFVNYlNwRmY4MVhKMzc5aFR3MjVsTDdPK3AxaHRQRkU4M0p4cUI0RUhSTGFreWFxNUI3UG1teWYrNmpZTG5HNkJUOE03NnQxRGRCdCtYZFRLVkRYamZ1aEJweTg2ZngvRS9wSWhYcmlidXZxMEFtMW1aZDZlT2ozNDlVNXNYZUFNMVNlQi9rRlgyRHNWQUI0VVYxeFU1dk14VTBBSW5PSEV6TEtVT0x6RjU4cFJZcW8xUWozVE9qZzJ2S3NqZC9YNDQrbzZOTzdrZnZkbCt5OUY3QWUzQU80U29FdGU2WjBkYm5kU0YremVhaXg4Ym1EdTBvU0d2NlFKTjYrVk4xTWJzUGR0dzVlam9LYjNvdzZFd0pvM05ZNkozRU5jZnRrdnZCeitHcGpnREYrSWllR2IzV3psUGFFMDg1Nyt6V1ptbGI2c25UQVNFdm9tQ0UzaVkrdzZscWh6bWhPUkI1RGtRLzd5dU9RVWQ4My8xVjhaNFBOSEorNGR6Vk5xUERzQXZvaHlXK1J3SHpycmwvUHRCZU5kejd3NkN2SmpaOEh1aWZaSUhlT1lGR0w3QnRDYUxMMWRIKzdybzMyM2d0MyswbmxkL241LzFBdzNtK3R2TStnU0IzaFB2dnh4MllDVFR5ZGVnSmE2aHZIR0VlUmVaNVRCa2c5TFliNGU4OEZaNlg0TjFRd2xZbmN6NTZEYmEza2tFZmFweUVxTGh3eHJQazRSb0VkQk1ya0N1NmNmU1VjMlNiTitjenVROVZBelpVN2wxMTViRjd5Kzg0RGN4Mk50QlI0aXNJci9YN3ZtUjE5Vk9MWjBaVHBxYjRYdDdIdHZNekdtb3h5bTRRWGtQVXBxcWVJN2xudVhjR3ptRUdmWlM2czk4NXdzODcrN2wrZlgxVUl2UG1JajNoMkRVRDJjOTl2ZklZV0VEa0VYVXJ4eHJ4UHZIOTNsZXovdkVuL1RYd2Q4akE2Mm83L3N1THorMm0vdCtYN3dlOERwbTNmWE9zYWN0ckdUL1krVG5vVDQvQVptTm5OeHBQNXhYOURSd1BGekhhdUxrV1plam9Nc3psNkd3TS9tMHJuWVBmUW52QVlORzVuVGdqZ3ZzSGJMTmFqTzlxRHk5OWZBb2FNdHNuc29xRStlckxRc05uYTdRSFZTN0ZYb0wyYmZjU3k5Sko4Vm5tbEswWjJwdjB0bU9KZUFnK0xTZmtYQ0Y1Q2RSRktLV01oSU9udEtNbWZhRFIzUDRQNkZ0cWU2K0ZEb0hRNXhtOExFNGpYWUkxTkZwK3ZPLzRxaFY3T042ODg1WCsrNGVadHVuUDVmODFtcDJ5NzdOTmFXOEh2QXZOZGxiZDk3cnBmNWUvbDdLR2NCd2tPQXFvajhzOFlLcjZOR1QvOXZHZWtRRWw2M1RWbzRkakc1bWZoSURFaHA4LzRUMjU5MW93KzZKc29lbVJxY1FOOUducXRaNnJ2RWpLdFhZcjlWOXZubXZLNlBSQVJvMnBQYzBvbTJwUW9mUE5hd3JMU0cxcjAyZ1BnQlp2Vithc2kwRHY3RjF6VktKK0E3akRBeUIxbThWcmc4Y0lVQW5rTEZQWk13MWNEeHlkRmVDT2NMd08vWlRpR1hKY1NkVXp6UVl2dlFSaTFzdUErRmJRMkVXd0UrZWRyWkM4dHE1M0xxNVZSOW1nYW02Mzh5eTAvN1o2Ym4rYmxNYTFuUmRIKzhDVXZneGVlblZpR3VEZ0hLWEV1MEQvbU1wSldkMUg2dHdLSHcxY1g4ZW9WYkxmdjhCcmNQM1ZRc0MrRFhSdFMzRVN4a1JlRkJSdEhIMnhuL1lXQ1dQV1gzcDI1QXBJRlZyYndqVW5STzk1NDZCT2J6cHJJOVN6OTkrNlYyc0sxdUVrWmI4bjJ1NzByQy9pUCtpY2hHRnovRlJkZXkxMWQ1L0JjVHRHakorYjRTZ21NOW0xVUxLMzB2Ynp4WXh6OHlBLzU4Z3pPK2xid3pVME4zRU1CalVSbGxQc0hWT0dtWGlkdktMaVBKZzU1aFE4YXNTODR2TFpFVzhhdWhhTEhwYzdQMzFPcDhxbVVlLy9QMkRtQkw2dDRqb2Z6M3ZwM055UVdWRXYySDJtYnorYWdXb0pWU29KdldFa2UyeHUvcGU4SDAvbGFlRE92NWJtR0RXd1JkZHJpZlRkSWZiYlJJbEdLcWpOem9LTXFSSHdPcGNyVkhUaUtzVXZVUzBXbnlzVEpReTlPSUQ4d1NWZVVDZFAxOVk1TnF5Mkgva0ZibU55S21XSEVsWnppcit6QlZpb1hmQ3FKZnVmV2RPQ1h4anp3cXBRUjJ1RVk2SjVtM0J0d3Q0MlVlb280S0Z4NEQxV2dobk5GUmMrNHR0TnNJNzRURHd5TExDcmEyblFEYkpCM3dtOVBvcndzNTFWOWpuSWZpSzVJbUF4UTZoMWk3aUN3MFA4Z3JyUHk3ZXUvQ1BBK1UzY2pnSWRaVU9LcS9hM1RqUzAwTUZWMnNkQWVkbzdjUlI1K2pRcmF0TC9IRS93WEFuRE9YcDloUGNlalN0cVJPN3gzWmhiSXdmVCttNmpQZE5USG5LTzNielhUdWpwMFlaZ3k5cFpsVC8wUFpVZ3BoaVNlMHM4eTZNWGRld0N4dUg1UFBvRjRpNW4xeTNHaVcyTm0rYm1jNmFzTWlHZTVYbjkzaGM1R3B6N3NnVVZESzRVUmY1bW83cCt2Y2lheFVvNlI5YVMvVERtUGNHL0w3d2ZmaEV2bVR4dkR2S2YzY1FUTjhDR3RJYnJ3V0UwN3gwR3ZTam12WFhpU1pnNTFpUUJWYW90T25pRXkxSG9hN3NLaXZ6K2lDanFDa295RGZLamJQVHI1MGVDLzNtZUk0M20vbUZNOWlxN2gwa0JVemFwOU4wNitUR0tYV3Y1R1N3T3hVRVU5emQ0bUxSS01EbjFlc2xIUnkveFllWllzbHh4OWhFelF1QXRraHFSWDNmUURXRnV4M3BEZm5xOTVsK0J6MFY2eTYrd2pnbEczdWZxL2xGV1ZCY2orUzMwcnl6allKc244ajU4djdjajRzVmxCZStPaGE5OS8reTV6UHNjdlJOQlQ3TEZaK1hFRWFLcnlsNThqbkFjaEo4dnlNeVkrYzkrZEc3b3NmNzk4MTFGeXREUk82ZmcvdS96MmRmengyZUx2dUNkN2xqT3JxRlMxZVMyenp2MFdFTEFQcFA4Yk91WTdZak5mdk8vT1NFMTRYTUpMd1hVNVRpbS9VRFcwdmdPWDZ1Qm4zNmhCL1A4R2M5OXJwNytHSjk5VWZrZ1NyeitsVHNHUG0rSjRrZFgyR3VpY3NsTkZmY1RuZDNBYk8vZ3BXcmt4QTd3OUd6VEFRNHI2V2M4TGVkS095bnhrci9KZi9WYjZNUTRTU1VxREkvMVd5OVJ2aGQ2RWRUZml2ZVArTFVOeUcyS2FxaDE2c2NMbnNML2lIbm53N3pnaTNVelZkTEJkWm9xMi9GNTV5dExnYU5DTURSZWpIQzl0YW1hS3psWHFoZnF4Z09NRCtROXpPdVRjREFJM2tNQ2JBcXZXV0FlZWdSZVd5TU9ocDA5cHI5V3hKUTFYTnU5Z2tvZXlTdXpVZlorSEVvR21raDdEWkc2K09Kbm5ja0VUUWZEbGFyWmRSU3BmNnBhOEg4d0g2RS9LcWpCQXZaMmk5WXVlTkREV2dOZVBGY2pKWHY1L1JPMUlIbU84cjZBblFYRjRDSm05dS9YYmdkNEwzK1pGMWphMmZ0UjlNRDdrSnB3aVpleHIzZDIzbmFTNzNseWYzaHRzOGhHekhjdlphNVJ2SmFzNGhOWW8rWEVsTU8zdUhNWWFLTkc5ZVI5ZGVGZnA0L3dVYlhoYXEvbGFqWGl5dm9rSnAvbkw3TCszaVl2WDlmRFZBMWUweVhqdXl5dDJmdXVZbTBSUmZXR2RmT2N1RWdJNXdqeDdCWTkyOFZaOGdkNFU1ZHpuQzNqUnpkYVkrdlJZeFQ3NjZnM2YzUjI5Mm1zR01GaGt1ZXdqOTd3bmtUQnZLalFISDJmTFNndWlLa3RMOGF6S1pvV01lOGx1aDIvbXByemYxeVBxdG83K2JvL1JYeXErWDdnc1J6V0EveXU0QXcxSkxpTzJYUXpXbzZ5VWZadFVrL1I4aXJ1aTNzUTZwSHJ2THp1VEw1YVBmRm12aUdObm44UmIrV3V0THpucEhtbHZDbkdpVS93MTMxbHYvTTFKL0xqS0g1N2tGcThxMFFuRktQVU5aMjJvSE94ZDgwZ1phNFdIQmRNOFlrRUs1ejNnUW85T0tWejhNQ3BzcUM0U1dlN25RUGd5bVlxV213MmJBYlBlRHAwdm5mZWxPVGdGN05oRmQvL3hJUDZ3WkdCQXdIKzcvSXg0R3JJenM0eHo1dUJyc1VFMzA5bTNNTDNvM2dGWE5ma21oa2lyK0N0UHlINHBQNzA2S1VmeHp4WFB1TVA5Rk12ODE1UG1ZSVh0OWNpZkJLcTdKMnhudzNqZTNoWGxzOCtid2RtR1BwcHlQTGFvNk12ZG9QKytXdWViM1EyenV3NS9HdjJ2RFVVY2wwajlaZmYrNmVscTJ2WkszMGQ3UTN1ak5ON1ZlOFgvNDFDWDVEdlVXc2svdnhRdVpkWWJ0VDFRL0d6a00rOGdjL0k4SGx3cjdxOXpxRHJiNFcvc1RWUzlldjNydnB1VzZOMyt0cThYOWZkM01nNWk3bWlvT2krSmk2c2dERmRFWTdGWkJrb1laVHowTmhzbkdCUmlJNGEybndUNHZlZGZneVpvVExjUk41anF2OXN0N3hmUlo0djlKZkNvNmRQNTFlLzc5b3hlLzc1OTN2dS9IVW50dUI5dkNEM2puK1B5M1hRUkwxOXdlNVRydDZlWTVvVWczRHhUZUpqSHVoY0padlh1Ui9VR0NMeHdIeVFmZzNsM1RpODM4R2Q0VzV4RjZqcU40K240TkxDY2o5eTVwT2VDSE1saEp4cEd6R0hYYXIxSTh4VklDNkJacHpzUTYrUVlpbE9aYjI4M0lrWXVHZ3hpa25Nbjc0NzFtWnBXMGFPVFRlcGZnYmh0b2Erc2dRK09wblI0NytkNER5eS9Ybm5RKzFrbThiT0EwM0h4dmpGRjl0U1F6dU9FdGVhRXE2ZFpmQ3pEZjk5bStqQkNjK0JjRi91NzY4ci9nWFhNb043QnJrUzlMbmFEc0dwRUgyZ0NzeFpwUXAvOHg1THRTbzM3YUhoMk5qd3ZvNGhua0tNUUd1WU55dmhFV3JBN1JVL3AvUjdsODlmK1BuQmVCY1ZyeVBuVTBYdnFISWUweFNyd3pnY0RlL2hYem4vRGZEU0Y1Z241dEpDK0hwRWF3M2NZRE9hNCtjNm5GV1laN3lmcmNFajF0OTFINEIrM2tXTVlzY3lJaSsrNGJJcXVwTUxqa1FzWGh1dGFwNjdXTytDOGpUUjVSTDB0K0FNWnpYd0RzZkltWTRTRHhsNGpkYkJzOWQzbnlDdkJ4Mi82dGMxbkxPTEdxby81OXF5YTA2K1ZQYW5HdmJmNnJvWGNIMVpKU3B4aTZycmRGQkQrL0JqTWZIb2I5VjMyMnhuajlZdG1MZU1rNnRybkk4aDdIZW0yY29VL0ZPR3dhTm4wN3R0T2RHZ0h6RmU1b3IwMDg0UnppRnhYVFBzRmh5OVpvNUZjSEkrNVZNTnUvQ2ROb1RuUy9RN3ExVE55UnBEMmUvNDhUdCsvSTRmdGVOSDZwaDJRNnluRVRraUJrMFBkMzQ4MmZ1NmxnYjlqY2hOM09MYU1jQjFsaUtKdXI1Sm5aazRyT2taL256bmlHQVFPcXhQSXRTOXZQWklnQmZYMnh2enplUTQzMmpqaHpuZ0N2dTlndGNXT3ZwMHg3UlRGalhyaHVZT1RsZXhmT2FZVHVUSDZFQzBBZVhRNzQ4WU55SVZmcmNSNm9XOGw5VFBjVFpWdlhUODNCa25WYWovYUUwWFVYMEVsTlhrb2xhdVkzRG1NdHVBQTMvMCtZYUVhdy8wODg1djNhcDdFYzVoY2UwMG5DM2F2YUhVVnVlTFJYS1RBODFxS25JTjJWZndkZHZISU1ldjRXdkZGR3NXZ2l2WVRBMmRMVGdkaGdPOVhMK1ZubThucDJXRW9LK3BpYlV1NDlCemZReUdWemc0WmdRYzJjcmMzYUs0aVhJY3d3NmMweDY1bm5tUFVrdjlXR3ZmeDZhVDF6MUExN1hHK3VNdU80MWQ3d1JOaXBhcmc5T0txTG1LbndIVFp0MndXUWJlVDh3TG9rTGJOWEkwZENyb05adnQ5a0IzUXRjOHkvZHIySDhTSjBXNU14Y3VrNzdFWnhlSEIyRmZaR2VoTmRYUjdBVW1VZ3N6STNDcW1namFkRGhPRWowak5ndndVc0JSYzdlbmlqakoxZzcwblFlNmMvVDA4ekVvMFVMNjZCeXEvcjBpem9vTDZKbmg4d0RXbjlvWW8vRkpWNi9xY3g5ZkM3UnRWNFN6UlhxMEZUR3BrWnRWdzU0Sk9GSXRSQWV1WHVNMU43cDFqV3VuT081UlVWaHIzSUh6dVdvK1d1WDY5VkZud0VhNTBqa3dTOXl1N211S2t2ZDFSVTZ3aHYrZmVVWndEQkR4V3VEK0liay8wS3k5ODlJTzIzdDcvbG1lcStmS3VUNTlqK3R4VTlkaDdqNDRYUDRpTTk1YW1IMzhuTUJibzhINUZlRXo2T0NreGRubm5WNC93OGxRTEd4VXBhRkZYYjJqdzBCSGltTVo3UWZwdkZUWGovOHB1SXR5eCtNYWRXS3R2R1o5TVdlb3Z6NHU1aHVGZkpMWGZBYlhCN3JBbUpQY3NqOUtTdlNCd05YUGIwMURUejlWOUlLcjg5Q21mRlB4KzcwaDVndkN6elc4SGhYSGJJZWs3d081TmM3N042N1pCaTRIYzJZVzZsOVJPLy9BNGk3eCt6cDk0WjR6NFBmVFNUekkwVmtlYjRRKzBScXMwSEVlN3hqL3kxdVY2OEQ3dGV0UmRSV1k3UTNPZ3laS0dQcmJhWWwzVktWanJ1ekYwOFF4cHkvQXA5VTROMHpraWZLZkZXZU1tbVNiNTJPTlBzL0pOZHZaSTUxMlJjMmw1dDk1ZlBTMlk5a3p3YThxUDgrMmFHOXozS0dvNWMvN2hPdWlqMTFwZlFWN2pOUnJsM3R3a0F6MEtZNGo2MEEvdHdtT1JBUHN0WTlqRERtRE1oZWYvZlZkaEhmZWRwS05hdDdqVWgxTzBSazc5eXRzM0krZEtCMTg3dVBjR25qRnZCK2xkRkpYT1I5dDBJUVU5ZmFJWHdEamdsZDlkNzlKL3dhMGErUWFydG9mNlRmaWUwVzhJbi9PdGFzMUF6OTNiY3F6bTFmZncyWno0M3BucG5CMlFoKzc0alB2NmYybzdPdUtmZm9IOW0wcFAvNThLMlkrY3VZT2RRM3FHNkczSGU5eWo4UVB1TUtEOCs4MHRjMDJqaWs3VDJrdlhKNFRrdm9HNzZVZ1JnZkMrd2RPaVhoMlZzOUVTQzJ3ZHZHNVcxVkgvMW91K2syZVNhMVpTQ1BIZVBHK1YrMi9HMXpNWXM0RC9LcVdGNlBOc0V1NXBEcjV0NzBkZzI4ZWVHdVk3UTNnQkdNWmVFbmx2ZUNtdlVJanNzMXB1KzQ5S3RWQkZxOXBqU3Y0K00wL0o1bkZvVzhQZjZac0RyaG9FRnNmNyt3djZHdU9YajgrMTVLS2EvUit6MmJQbm4xVmY3aTBMcTZsWndmZmJlTlc4SEVxNThpM05VWHBkWitJZjZtdTdZQmpyb011ZGVLblpENUFkQWMxd05LSVdtRjJDNlYrakE2bFBRM1IweEMwY0ViTENWSU40QUV6dlp2NzlYVDkyVEJ4d1YvNHNYYndGZEs3UnBXOGdZL05ha3JPSzRIWFE1M1FLZGZnc3E4KzZCZk9LSnczeDM3YzJSUDh0OHI4amk5MHhKOHF6eVpFUEVwelg5cDRVY0RTQmhBUGplVE5oTjdLdXJnR1FETUFkQ2RCZDRQbTlTN1htOXdmdkZad0dETGVhUitCRHpXdEZ3aVhYZXdoOXJUSmpQbHpDT2NsaWQzVVExTFhWcDVlaVJGbzNsTnRyRUhKc2NrL1k3MXcvRG5qbmJwOXRBZE9hWXhDaDl5RC9ET0ExK3FVYWppMnQvaHZ3dDZFK1lxUmUyZ1cxdERUb1RMLzFjaitBeDlocnVlSzluNS8yczU5Y1orcU5LV0svYXRzMEJxdmx3L01aVG9yeXFuY1RCVjBJUFZSVkgwZWZ1eTVITzB0ZGZEdkJaRVhJODduS0hyN2tyMHpqSE12MldGY2ZQMGxIam5mNTZSdkN6NXhNZUJabDRHbEhyMGFlM2tLbW4rMEIwVjB3WGJPNnZuZ21UZytnMDRIM2svNVBTSjE1enF3akJSL2JxKy9XWTdtdVA0MlpQYlpobHVHRFc4WHpoV3pGUWJEK002OWgrcyt0NGUzdmgvSncyUjZMa0IrVzkwdklMdzdmSC9wbWNJNU1QeE02WklZS1BiYWN6M1dKdkVpT2dRVm1ySjRmN3BtbTJtYm5tcm0wTldhcFNRL0NuM2xBNzJxU2owNklWZGNrYjZkYlVZSDRuR3RwcDRTcExZcDcvSDZ0Rk4xUi9YZVlzREg2ZEJiWDhQYVpYN1grYlZpcWd0Sy9IdGppaUZaQlJrLzA4UnpyOFk2WHZTTm85TkhhK0tERGYybWsyT09kMDRjcll0L1E2VmV6K3JldG9pdU5xN0pCanA2Z25VQ3MxQ21mMGZ3L0o2SlF0Q0FhbzNvN0lURU9LSXhOMG1xZXdMUU8yMjVPaUs0QkhLV2tUa1B3NzFEYjJpTTd5SG94ZHN6ZFJ1WUdvNjlrbU9pRFRubmFwM05FZnY4Zy83NDNXdkJ1VWgwMTNwam5EOG5Fd1V3ZGF3K3F4M1Q2ZmVsc1IxdzlDdVk3VnVxOURackdOUG56K200U2kvZWpBNmlubWdWeHErZyt5SDE5bWJjMjc5RjBqdi9OOHd1dmliZkl1bnY0czg2bGY2NURldGFsbHMxN2kxd2YrcWMweW5tVHduTjNYQzhXdmhiaE9PMVRqeEFUa3RrdG45NGNhZFZ1Vi93UGpXbEw1VjlvYTRCZjJOUTJXZDZYazFqTGZHVnhhcnltaHJYYUh3NG5xYnB2WWJjamR6TFFvN3Ftay9MaWFMdEhmUDh3bkY0TUt0eGpsN2FqdDUwYmUvcjUyZ1lqNC9lckZQcGJYOWZFMlZVcnBGN09adGJoVVV2YVBQZWJDNzBoeGR6dkh1Nk42K3o5K1ByL092N3E3WlhoMmpIMzJPbXN2ai8zNGVSOVBmcnZPTk5acklydlA5aGU2YkduSmowSU8vMDNrcmZ3M0xlcWxvYm4wM0xzdGZRdk9aVTlocFlpNitmMHpxdGgyVzkwdFV3enp1L05kbDdwbllhbXFBMVVPSzdVdkk1ci9tdmlXdU5wYUhGK2cxeTZOLzFYOXMwbUsrQ1J0eU81YTZCRXU1d2pYTEplN2FWem9uTVg2a2ZFdFdLQVJ6aHN0eVBuK3JRQVg3Y2liV2RWNEpycU0xN3crZU1LWithWWo0bTdIMWRVYzlTU3dLVDhDVDlsaHJaT0dkdXFXM2h0UlN2aU5lZUlWWHdySmI4ekdpcDdTYTYvSGMxM2hwcjZITTlzNGJlNDdrT0d0UFlJUFg5T1BGYWFET1BOY20xbkdqUjg1Y1Q1U3o3TGNDUXRseTlrM0U5KzBuMWZDdWcyc3ErSG54MyttaGZvV0ZWTzM1VjRlNnZ2Mi9VdStSU0JLU3ZFbklmd254T3l2QXBISTg4dzNWVStwalBYcTh2Y1ZPem52Y1NjdXlNSnZzSzUvMkNkMkpnR2RId0lWcW42c25WbTJ1ckxmU1E2NnBObERDeWxUMitId25SY0laWituYllWVi93bnFIL25nZEtKTms0SHNWK3RTZDJEN0NvVlppOUJubzJFYTQvbStwUjcvak1RdXlQOVhIc3d6ODNJa2ZSRHY4MlBHWi9mQXdzWSsyZ0hIdmZWRk9aY0NsUXJyRXB6TUQ5R0NtdVJUQVZYQmNkNnI1MlpMZktkRUV1ZEg0NEp2TWMyU2JWdXJ1anQvR2dOWTNqK3RheEdzWVBiUnI2Y1JBRmwzcE1YQXVFOUZYOUdLMGRNMUtLV3Z5OVE5VU1yVFlPb0ZRcjk1L2hLVGVvYVdycHhqYmxMWE1kbWx5NzR2WGgvS3NLenRKOW5vd3Q0STQrNEJQd1hJdW5odmZId0RIUCszd091RmptUFI3QjY0N3ZzeE5vU2MrazZOdTAyL2syV2NqYXNKcVgxeEFyVWFjdS9DaDNvM3ptVmcvM3luT2V1NXBGN3QxOFQxcjY1RndyMFR1Q2M2VGs5K1FaTC9MWWVmZTFnYTZsam9La1QrQXdZVC9QOVU3bVMxR3ZnZTlxR09qYXlHdU5zOWxpSW1Mb1NJK0w5L3BHQnhzdzVLb0VXcXFMODlGdmpaaVhlTXZWb3pLTlpNcEZtb2c2TU5EdmRNMjI3RmozL0N2cXJNZENIS3RkRzAzRldKNWpNdS9xazVEYUFUUXdRYmZnODlvZURYQ1FOK2ErdDdDUFB1aDhSdkd0NytJU1RiM0xHUElvM2d6WDBXM0tuZUY2dnJNcm45dGNOL3ErYjFkRmZDSjVtZ3UxcjhaNzN6Q3Y2MjlZblp0L0JvU01xWERlb3dXdUlUcmdYZUNuS3ZmT0xzOUxhdnJyY2x6QU9iR3RhUTIrY3NQWXJJL0o2eDkrWFhUNC85bDd0eVpGbmF4ZC9MdjA3WDlpUnJEb3Q1MklmVkZZZ2xKS3QxaHl1dGxCUXJXb29FNHJLdXg0di9zL2NtVW1KSlp5c095WjMzNTMzM1ZYbFFqSnlwWHI4S3puY2NUZUd0dkQ0NjhkclFKVEU1RGFhSWE4N2JVUHdCMVdmOTBQdm1KR2NKamxQVmJ3c2lRdy83VFJkdGkzbHVJdE5ZeWFZQ0FwempONTZEbmFTTnZxcmxpcEFXZnFYZGM5T2JZV0lzdnNOTUZJZjJvMitoNzd1Wm9qeUtFUHRSUWo4amRsZnFWY1p3b3dGbm9VNE0vRVFjYm5EY1J1MWszdWxmSThRMDlvajdwQjVDOVBuTDRQMUwxL2x1WnFOcFBtOWxRVGEzMnM3NHp1aVpVQisrZFpCc05XNzV3dWlXR2RqYmxEZUgyV29JY0Yrd3hxYzhNMTFjdzc3NXg0OHZEOVVUeVBOa0dpSHFMNzhxeml1ZFkxT3BUczNSZnJ1Ry9pSDdqM3ZIWm53c0JvMEtkc3VmZXlkK0R3RWpUalpYdkhQdEFsdjJ0RUNNN0xQSllpWEhWRWU0bGVIOGZiaENzYXVHNlhKNmhKTytLaXlSNElJVytpOFF6TUhSQ2NRL2JZdktZeEYwY1RYUGVCY1VNL1JKK05pN053YlBMOU1mV1JQZXJxblduYitzZ0F4LzhHbTN2dUVpd1pjQnJIcUd0U1hZT2N3K3NVV05xZXpwS1c2aWcxZHBtZ1ZONGpVZHE0Tm5BY0FLZkNmMjdtdWI0VzgzR2RDT2NuOEdzU2ZvU3VwMzVib0c1QWNCN050UnNqdERFUDlWenVUV292SGFablZHTzdSVjNoTWV0SHp4bkZyUEV6TFdxNWpmSG9WK3JXNVJrQ2JNY1EyN2g5cHZkRWRMMzlKYzhQOHpnT21KYTUwbSt2TlpGKzBBZHVLUHo4cFA3SjhkYm0vT1FmdVV5U0I5V3pQNjBieVg3bnhEbDNSUFN1UmhubGJCYVJlQmFZSml2d3l6YXNXemF2VWJmTUJWVWxheEs3dGp6Ym8vZWhIS0lZNTdqbnUvSWZ3dzVQamlXdGdadUI2TjRlZmVCa0RiYXViV3lwTGxQRXZiT0ZRM1FaRzUzcndHWFJuU3lDdUxjUDZKdzRTdVdOSC9lNkxjNzJKUko3Mkdick1DS2dIWHJQT3N6RjZHdUpqNTc4djhSVmlTeGxqd2puQXJXdmVjRmhNSHh3RE50NFZxMUQ3blc2ZlVBdUlOZlhGWnJISHVLZDlhKzhic2JGbTV5V0lqY3ZYdVpTVHgzcmlXRHBGM1hhTGxkclJzbS9pU3VvNERwdlhNZk41OGRZcmUrSTR2a0JZVjgzT3pHcytvSEhxdnRkODRBc0piMkpMV3p5SHR0aXZadmlJcHJwMnAydWFmczlSdU5PRHYydTNrVmRiYzNWN3ovTWhsQk15ZW02eGlCdmg2WFpaTXJqRTRaa2xqM252dUJ4Y2pkOTU1elRReVM4SlNiVHpHTzkyaXl3enJkMUg4c3oyRGMxL2h2Tlh0UCtkK00xVjJpL2ZLZ0x5QkpDUDQ2K0ZyMVREa2U4bVh6a05sL0tHczAzQ0NiMk5qZkkwclZjVnNPUEdGY1JZTkRFWHVLSTBkNzlqTTBYZVdqamZzT2NjY2tYdk82WDNPZzVOeEd6Ry83WllRYmh0aC9OK2ZRcEx2L2Z3OW5WM00rdmtDaWNDSStjVWNjUjlUdTVseDZqSDhqWE1IQU9kN3Mvd1hvTVd5U2UxMzVOUFNvUW9kKzBDL3B5eDdFT0xBNUtHVGNXNk5yOTZUMzg2VDM4NlQzODZUMzg2VDM4NlQzODZUMzg2VDM4MjNvUFp1TGVvYi9LODNqQ3JGK09IYzA1Q2ZjOFZ5S25LWFYwRnczcWxUekhKWmsxSmY0S3VCMzA3UVBqcFJyKzNzcDkycy81VzNQY1BjT1dEQllVLzVKenZGTGMwWWxnUzQzSVB6WEdDREo5NmNlZjUwTTkrZjU0L09BT1dlYmVzNlFtc1ZITGVlQ21OWVI3OWw0VC90UU9yRm1OSGcvMHBxQkc4NWphWEFvYzdXcE5QZkJxYjRGOGp0dXZKVzBud29GeGdqUFRoWGxJeHRVUDNCaU45eXF0cFpFOWJvR080Z0ZaVVlmTUFKTDhpdkdsZnNqM1o2Q3Z2b09mMWVWU2pXWTFXL1Jyd1BmWHpuQThVZysxK2JWd3ZDZlc4U3RjMFZkbG4xdWVGblAyZkRNeWs4M251MFVmWmM3cS9HVFdZRmFEd3laYzFhRy9sUFBhRktlTFg5US9hdlBhdnhnWDd0RE1YTXZvdDlBbU5YM1JYRTgzNndWU280emxaeU5WV2J0cUwyRno4RGsyMXM1MWI1WTRodk5TcG5VRDcrcTFRYXlHODVNald2WVMxRFZncnNsZnlodWM2d2VpSW8zRjh4N2RpdVBVQ01kaVZiV2hodHl6TlJ6OFZldGMrYnRXMnFGbC9jMGh6eS9NNlFYTzVNRmJORmtnVlZtNjFvblVIZTNwQWxtOUxPZy9keWFFOXlaMUxCM3l3enlXN2hxaHZ6RStjdjlTYmd4bkp1OWRtSm0vT0hjKzZKb1hYQ0NRTjgra2cyTWIyQjluci8zZ0hXYVBvODdXU29WOGZ2ZzllOTVQc3JCM3dSbWNhNTJ6bXZ6M3BkenhOeWF0QmNqZ2Q2bUdhdm5ubHBhNk50M1hmQ3pFWm5LejdlSzkyM245OHQ5Lyt6OWZObDc4L3VXZlgveGZ3ZjRmKy9kZng2WC9YdnpqNzVuM3ZqbjhTdUsvTDdmLys5ZDdzTnd2Ti91RHQ4Ry9TcjA0K3ZLM0w0RjM4TDc4ODh0NDFqbjBZK1hrbVFVZjRVaFZUcDRGdUlNRWZOTm1rbmhabUkzajZEanVPdWQrVEhnclJ3TmR3RDRabVVWLzJ5QmNFeVF2WCt4d2JoeENMUTcyS2Q1ajBqRzR0Sk55WGY3Z2ltWXlqZytDRTV2THdJcjJybXFtNUx1NWV4dzZwL0ZxbEkxWHo2ODV4eDd3RHhvN1h5eTRYdnhVeXV1M2ZpcVZlY1ZQTytCTmdYMm1CaW5xbWllOHAyNy8vVGJudm1SNzB4R1ZqbXNGUnovbTZ3NGQwQkRCenhSWVZQdURjbjJDem80YVpiT0NnNFgrSHJSS3hxREpCTEdBc2ZNN3hYTzhZWjlGOTZDdm5nVS9WdlpYbi9lMHplZnIzSzY1ZCt6UlZ4eUg0Ky8wU3Q4cFo0N1lnN3pqamVPOGhMNTd6dDNMZU5JQXE4STRia0treUNuMEkyenRoZlJYQ3o2MThVeitseS8ya2psK3h5OWJuaWVuTk9zRUdybDV2SlcvUDVpWEt1eisrcGxUOFIxa2R2TGpkYWNYUDcvaFB6c0xiNk1mVVNTSHdGM1FseGpIUmZKeHZyNjRaOVluYkgzZkpSNGtvamVUODYzWmVzZXhoSUpEaC9LNWpnYWxlMkRQd2ZFRjVmY2xUaXhsNzZ0aE9NbjlrYjUxTFNFc3poWFFJRTJtcHF5WksvM05FY01JV1lQU3VYMVZKNnBzdjZ6WFNXdzJ6ZlArVXR4ZE9aT2hsdjNQQjEvZWxKTnFvRXhueFhWeTNwdGlEcDNHV2pGb0ptSGZmbkJ5WGlRY2Myc1JyU3NrekVlUi9CQTRoc2s1ZUJWN0pMK1JaOGJuVXM1SHMwS2loSC9HZWw0YkZFZGZRVGVZdmdlZjF5ekhlYk5OOU9YeU9USTYvME0xZDErdmMyMnNjY3hGdE9tR1pnSjFSVEZJUEhzWHVmMmNmK2RxRHZSbUVXMXpGTHZINzB0NUd3eU5rNTl0ajJNeDJBVjk2ZGYzNFNUeHJHOUh5QTlzTS9Gc1F4cUx4RmQ3bGliZ2M4eFBlMnZYZGlQVTcyV2U1UjlvYk5uQjl3TXowYUp5OG1ZQ1dRdVlBOGV4bG5Sdyt6cC8xcjIycTEvZDBxNXJxcEVzZzU5bEhITHNPd3BPSWQ0T21MN3hmREZmbTI4bTVLZ3M5cVoyazlzRzRITHc3N0h2djE2WFVnaFBtcjloL0hGUjRzWm13YmUwMFk2STVuV3VKYTJKOW5MZXY5NTdGdVgwc3JTRFp4c1p4WjlFVk9mcWVQVTdCem81ZHdtWGtlQ3JwRjk5L1cranBNeWhkTlhlZFRxemxianh0NjhqTmV3RVF6bjd2dngyZE1Xb000NzNUMzRLdWgwckpBcUhBTWNEdy9YUklkemVPMmRqZ3FiQVdEU2lJRGIzNDY2K2MxT0I5anVOeU9rYWdoL1BqNDR0NzhZV3RqY1hhb2I0UEJySHduclV4ZjdWek1ZV1BsT3Z4WDdWdVFvWDYzMXRGUk5EZkM5SHpwWCtBdlkxam0zdWd4Y1NvelhTMjFPamJFNW0ycmo1WmpPRCtrZVp0eTI4NG5jLzd1a0d0YlFyODRPUDBSdS9NcGVJVkxORGVOUUt2UWpDanhvbGdUVW5jNHVFODY2WTdaN2x1bk1kcXRNQy9KMStiSjVRVjRQcitTbkJTNU42aFJRRm9wa3l6YTJDVzRyRWFSVzhzZ1UvMlN5dlF5OGNxcHVPOHpVVW55VTJHdys1aU5yTGJ2SlJOTllqYVRSUFNYaVlYeHJudGhVY2piSU0xK3FYOVY4b2podTRINjdoVkRsdUxqNXUyMEFleTNUTGx6aW5QWkVlelVDSVBPdTg4MFVUOWpIak9PUy9CN1FmS3pVcmlTYmtHUFIvUUZ0RUJLNFVxN2RtL0NHZVBmMmpMZlB2MVpacHJabFg2U2R5UFQwekFTd3I5TlE1alRaVzF5VWFlR3VhRys3UXhqeGlQMkIybEVsUlB3S2UxYnhuNkZsQlFuVEZRSnNzcEhZUGRSMGVOdzI1eCt4cDhTWksrd3I4RXFkeFYvRDIrRjN6eERUNkhtQ0xlTzA2bmlVMTRHYTlob2N4QVVmTk9LUUFuNUJOdm83VFh0K2M2MlBESk56dEZ6ODd6Z2ZLZk5aL1doaVdVakV2em5pZzhscmhqczVLVUEyU1h2bytnM1hlQmYzVHdoZS9sV3BuanFna09CWW12STgxdGNXTC9hYS9EZEtINE5ldjhZZlpib2pVYU8zVThJQi80RlY3Mnk2UURUMHU0SmxFU3ptYnBMSTVYNS9ZL0gwNFVqWEJFUThSc3ptcUc4UzBnY0JQMUsyM3Z6SDM4R3lpdVhlWDVSb1VmWS9BYlRlZENSN3cwNW43d3pqcWhXTjdKNDlONm5lV2k2T1ZkaEk3RThvL1Q5Zi9HbWZmMWxwNkczUEF4Wnd0WjJ6TXhCM0tSOCtTZU4xQVdKKzgzNmhNTWhvTFJQN3lpZkI0cWtia3hvcUFodE02L0U0MkdpZ0h4OTZCWHRta21oZnFnb053ZnA0OEJFUFh1dlo1cGZiTjFVTDUrcWYxdFBDR1JzY25zeTRrRitQdGk4UkpLK3pyU1I2bDdPRXNib0NUR1EwVndiVTFxWTUvSmJET2NPYTQxamtleDBJWXFQcld0U2RiVFpCb2J2Z043TTllUC85amxINWIyTFA5ZGl3YzNxY3YzMVlqcGZPdjE3ZHEyL0pqczhOeXdMcmVHTFdKcjZPWHlhbHlGdVJhSDgwMmFMNUFmS0tuOXJxMEJ3Sm5HUi9YMEw3dkNxOC9mZzljWDZ4T0R4VDd2clZqUjltb0g2NWZJWVkwSTY4N1did08vUjJKVFFWOGRtMzk5SG1MWnRXNGRXUXBUeHdQclBoWDkzOGpWUklRdnU2UzhWVkgyYmd2ZDEzTC9FVjdIUWZnRmhsTzlxT2hMcERZdW40V1paTEo2M0gvK1NtQWF6eUxhSHEvdjdTeXdlRzdLU0RHQ2VvT2c0TTlLK3J6Vi9VTXhUQnloM0ROR28wMk53eXNjK2Y3OHZrMGVwa3NYcGZQL3hyMVc4Nis1WEZQWGtOYitYRXZBWjVtd0xwUS9UUnl2c1JFaDlmZHVkWjU3YWVuaFdmVjhYMlo4MmtyUHpsSXZ6Ly94ZjFreXpYSyszSDErSTJHNy9GYTcwanBZTHZ4MDhYR2p2YUgxOVczL1JqSCt1dkJ3U0x4L3EvWC92TXZLKzM4NjBkNk9wYk83OWwrOTU0WlBhM3Y3eXJtOEFpZjFLQmUwNnM5L3puVC9qUytrNTRjMVhsV0IvbDhJY2ZSbVBGL0F4bzFNN25yMmNhVy92NlhhOE01YmMrRm5qenQ2TXBjMEgvT09xWnJkNklCeFdITHBxRC9uSGZNbC9uYW5Oc2Q1V1hhTWQvbVFtOXNtSlFQcG80ek80K3B6dnYzR2IzZTJoek81cjN2NCtMNmIvTk85T010NnMzZk9nZmxiVWxqTW5HUU9GMnRVNVZqa2xpRmNYaTEyVDhqWVZLNUp3anZwUjgvZlIwcFVwbm5lQ1lWZVNPZlE5WndkamVjZDJxQXErbUE3WEQ1UkFXbkZyRUw2QnROdDNkajJvQzNkZzY1ODhFZlR0dHg2aGFmZzdqQ1ozTUFLdU9wSlB5d0k5VU04ZGxETVRJN2ltWFpJZEp2eVc3cktqZkZPalhSUEdqR0xVdlc0MFpkc25JdDRETTRodmpGZUpzdXVZWGZaK1VhVzk1M2lNMXUwL2wzeUpkbm44cUxHODJKdXFxNWQwbDhNa1hpZWVkMEsvaVc4M05ZSGhCOHh2d1JOYk5CanZXSTVDTlNvOVg3VEE3OW9Rd2E2R1h1MGFLMkNmVjdjdTlzWnAyOUI5RHpSSUF4NlJGOWhQS2FMMHh5ZnVIWU5mU3NwejNsY2NCcmxQTmExczcwNDdXM25oYStlZzZoMW1wSmF6SVBMR2RzWGlIWEdiSTZ0OTVSSmNmQmVGYXp6djNPWWg2RDd0V24rT1M0OVU5UjEyRDhwaTI0NVFvYjh1TWU5S05JUHk4OEl0VUEzZEQzR1kvcEtiMnZRb3ZtTnM2dlMvdDg5QnBzYjUwV0FlUTRKNWhmeldkR2hzWVIreVkwdkszVDFVamZqdU9EYUQ2WHluRlRzbjJBWS9jUDNCZHNqbG9UUUwvTU9tZXVIV3pkQ203anBseDdwVE9qTFVjRS85bUNKenJrK0d4M1RKZkxGN20vNmNxd0Q2cmZJNTNCVVpXc2lHSFdpOERXZG45aWhOOTM5dWM4RDgxN0hIck9SUWd6cXU3TzdacHBNYmRhK0VDSzI0TjNoOStQQS9sSFhpZXU0RGR2VlQ5Ky9SU2VYZVgwcER1OUJOM1VGR2lnUjAwK0R4Z2QyQmNES1FxR3dkR1BEK3o4SlBwMzNOazlGNVJKM1p5WHY4d3hIYlFucDZ5UkJYMDUwaHNqUFRwZU0zSlBmOGIzaUdEOTNtT2xHWmUwcWgyUmVJNmNpdHpXNmNwQ1c2N091Y0pwQ2c3MHFUbkRaN213bzNwYk1LZHdPVU9LdWlOOGxxMjl1cm9GcnkyMmxQdmtYQ0Z4Q2ZnVW0vS2JxdElSMWZBOFg5U0JxclZUL2lKMVM4Y1NqdmpNNCtvOEMvM3QrWVNBdCtZNXZiL3UrTFM5cU9FY2ZuVFA5TjhITkk3b3orMzllZnlpOTE2cmF6dkFINFJLdUxiRzlxUHdueDJwQ2o0cmkzbHYwTTBaTE9acUx3dlVJSFZOM1hqajU1enI1clVHWlAvaVBZUDNGN2xtTHlsMHM1akdvN2tldzU0VWpxVDNCZndTQzFmdDRmTXdRZDNwd3NYbjhYTXRyMGFsRGRacW9GNDkxNXpzZ2RwUytOb2E1SGZaZHRGUXQ2TlNSNmFaNW92U1FhS3djMjdQcmxNZGIybFZONnQwUlF1RHc2Unk4NEViOCtEQVhIa3ZobjZ1ZXQ0NW9wSXhQRU9PSzZsOXA1UEZoTTZHVEtqMkhQVmRCRHZCZE9wcTlDMHZlQ215U1YzZlRvME9nZFg1T25wWlM5VitMVW84U3hEUTIzWXhhVFJuVXo4dnhHWXJXKzdsV2ozTHQzeG1NKzlqN2VsOEtPUERTRnpidjczZmNRdy9rL2NPM2hzV3pITjBITXVuT0lub3haeWRyc3gwa25mblhId1hpVzNJN0hvZGR4aDN6UmZTZnpBaXUyTW80OGljRzh2TzB3ZWJJcldRbC96M2ZjWXpocy82TXY2RDlra1lOaWNESFNRMXF0TUR1ZlFSblhZNGlwMDhObmVCbFFvL3gydjVvc2M1ZlpRdXpBRjFOYW1sRGVuWUIvdWJOY2RGSTBUSWdwNTRrN2lpcG01UHNGNFhjY1hsdTR1cHZZQXR1cGRjNmkvYTBKdTFxdjMvOVh0T1EzMzNIczg1TzM4V0ptK2E3cEU0bzJPSTY4L1U3YytnQ1pjUnJNNnJzazlzYzgvNjV2K3dPc0xRVklUU2ZNZDkyS0lQdGtUcTdzVDNoNDVvbHVhblBVdVB0TzZFY0RuTWlqeVg2VWNoMFdtaWxVWHhQUVkrVjE2SWZqVEVEenVLV2QwN01PL3dVV09sRlc3ajVmbTFzWGJsbFhtYXgrZTBVQnNUWFZ0TFlUNC9hMWQzcU1JeDBiaXR1RFk1MHcrdXJXMWNhd3A4VGF6R1NuVUxjdjFkME1DS3B3ZGZWZEpndUY1QXZoZ3JIZFNGV2ZsVmdOZGVCUDdIak9nQnpmZE1ueEhuY1JRTHZIVnNyYU1CWjUreUR5d3pnMW5OdXQ0SjJVOFFLK1phOWN0TFhFR2plYzBLekZqK3QwOWpDK1o0VWhTYkhkZWVISXE1L2ZtaG1BOFZpTGI1Y1BKMU5EVFNvR0ttdnVFTTZNY2FVakZieWVuU0VhN0QzSytvWmxycGM1dkVZUE5nMTJiUFRONmMxd2ZGekIvV0d0dUZCemhubU9INldqTUhYZkRkTFJuZkNENUxCb3hqTVF1QUgwREpSaS96MDJRZ0VJekR5K0QwRi9DNytVemRsSEJlM3NsWGFyNEEvMmRhNU8vOGpJYVRhL0lGR1lkUllUeWJiZkw2VkgrYnRQT1ZwSSs4dGRKT2Nrdm5WSHYrQy9OQlhzY1ROOGVHdlBqSlpQbDBuc3llRmpQZzRDVzFkUlQzT3NDdjB6L2hXQ2dOTENtaFd2OThYZnVYYTVrbjdLT2hQcGpQWExlSmp5YnBYejgrS21hZnVCanByS2RQQXRtcmJBMUxtTEt3bnNOQlRsM0wzYjAvZndhTFEzRVFwZjBkL2Rla2Y4cCtWdFJ0bXRXU2UydTNZZzQ4eDVJVm5GMlA2QkVTYlRlSTAvUHJMbDVKMzQ3VmhxNXBHdTNHRE4vZmY5NWlPMmFjNmd4blFleTZtTWw4blYzeVg1UFArUnN6QVY0R2JQL1luK0pyMzhZYVg4WjlheVRDbk1ReHlIdmxWSHQyYUNaSU5UT283WFpseVNBOVk2WmhlMi9mTU5jU3F1QUZxTktoYThDRjNxaTMrRG0rMGh1Y3BLVEdvcXlLZmtRUW9kaGt2ZC9pTy9za0o2eVlTOWtoYTU3N044K1N3Slo4OGJhbWIxTXUwVklONWxOOG8rMjVONnRpNlhuQk54UjcxbmxmY0Rzem5USjgzbEwrVUc2dnVUdy9CcG1iQzlHeTRNMmtjNU9VNTFVNmpsUXpkc21jSHRGVnByV084VkwrZ2VLelZNRkR5L0wzak5QbHpRSmJaak5KdTVzOXdNYjlvSndUbzJWZE1mOGNWNHNBbk5nMW5pZWNYNnc5VzhPNUlLbGZXRTlOOHNmeW5NTHlmMEsvODJHYWFXVnRVbXFQT0UvemgrWVNxVkhtOVlzWkZVUXdOSWxyNFh5ckZ2UE9ZcWJjcGtlcWNYVHp1QWZtaXJGUGdSa01ndmN3QUp1UzV5elFELzBHYzIydGN2blY1Q0Y1eVFXbXJLVnRHeEdaSFdPejJEaXVuTUNjNlRReVgyWWRjdzV4emNYUHhvSXNtNE5GTWhvQTlxdU9INmUwZjV6WmgvMkJmVEdPVTQ4RjFnZWZtenJNZ0hpa0Y3UnJod0g0djJNZXdjOG1DOVBVSmh5WHlqS3c5Rit1UGFXeldUQVhmMkljbkxDWDFjWDl1ZUNHdkVlcmhKMFZzQi80V2NiTWJyZGpZWDhZUjk5NmwxamExK1czZjFSaWFkVmlUcVZ0RHhERnhnbUpVY0xyRWNQNkZMbk4yNFRqUDZCODRua3VXVGRQNEtleWpDemxLNDRuNWxtcmZGS1l2STMrNG5VRWJDdGhKeGcrUTU4RFpsMkd2SDJGeHdEYlZWZUxYQlhtN2tNMG5OVFh5dnZQMkM3UGdXV203NStZRmFEMzh3K3dQMEY2L3BGT2ppT2w4K3UxeitaZDVPQjF1YTZ4TGNMMTJOS3VmZ0NmTHFmempicEJBbmdqY242SFFibVgzSDV1NmtNZko2RHowYTJ3Q09MazlKRDZRc2JqelIvZHUvczBWb3pnTU9IM25taEtlRSthZ3Y1ek90ZGZERk4vc3pzSHhUSjdta0ZqeTZrWnZObUNya3dGVFRHVk11YjlObTlIeVdaeS80bUdhM285VFRFNjBZKzM1U20vL2x6UXRiZU85Tk1jOU1iRy9Jbk54Z0p2VE5CL0Fud056TUpETDFrNHVtb1VFNndxOFV0a3phZi9VMnBVd05uWTBuYm1Ic3d1NVBzaDkrVmdEMUFITm81Y2JyT0hmRnpSMUduNm5FMnlTZDM4SE1PTGYvRDdEZmhYbS9ia2dlZG5iRU9PMkNMZW1KNytYZmpBZkY1NGVyTU9VTTRsYnRjTFNuN2lFL1BybVNkR0p6TTJVODl5cGNmb2t1aS9QQnZxblRzWCtBUXB6NFVxN053dTFWNVpGcmhnaWs4RXJIQkoyNXFiNjBTaWxCQ01NdUN6ajR3bno3VjluRE5FNDZVc2p4UnpOc3Q3OEhST2gvYjNrRHA5YmFLVlJXd1JmODk1RDd4Z0d6TWoyaWRhaEt5ZXlEaEYzVGdDclhESGNqdTV0bFRwK1FoZXdjTm5kc0dad2M4VlBBVjlnazhLMU43eFU1am5TbzM3MGd3QWNLTzRxckxIYS9hSTJvU0o3MjlXYUk3VDlXYTRTQTduR0dSbC9vd3kzeHZrS1l6ejVRS1BNeHJvVzhlU0NEWmZqVHFsWG5BalRiU1NYZDFibjJ1d2RzOEhEcU1FZnZYZU9seHRYZmVPdk9ZaTlzeTVuRWxlWEhDSEUwd2R4ZHl4dVJYQTNMbEhmeW1mOHZtVzY3b3pKSC9wKzZHbkt0a3J6V01ZWCs3cjdEbldscytsM3hWODJ1c3J2clZjeitkbWdQaDZRVjVyZ3JwWGpIUGVvaVoxN1Iyd1dGZExsYTFqVDdZMDV1WHF1ZXVGdG5RV0l5c00vVFNrMkV2OTZBOGpPUmdhd1BYN092UHIxdmlRYStWWVQrQ24rUDRweDArUzBUMThpVVY3cmNDRDh2Y045a1RXbHVKRU4rUjZQOTQ2QzYxYnRra3RsYi85N0pmZlFiNkgramQ2bGNQenQxRy90Rlo1dlhvYzg5aTk5ZUxuOExTby9wdm4zby9aODdudVhSTWNlWTR6ejg5WHdoMkxmeWJkNUc2NThYNFBTRFNpMXhsKy9oeFBDOXFuSTd4T2FVQ3Y2Mi9nZVZYKzNaUGFlNk4zRG4wUGJxYUVmOC9jejhlYjB0eHF4YnQrM3BUdEVPNTVCL2VZdnorOFZzL2hqOW56UmhPTDc5QlNIOTRILzY0NXJQNU8rN2lITC9ob09iOGdRajJEWU9uak9aM2J1VDNyeFdZTDNKZDl3UnR3SSs2aGVKQVFZdlMwd1BhMGVMZTVOaFY5di9BN0pKN1g4dysvNS9kSjhYdy8zbTZjY3pnMlVTNTkxWVVkRkJ5MERiak44anJaRytQdjhyZzVEY2FMUzY4Wk1RNytvdDcvMFMvVXp4bmw4M25yaDhSNEErV0VmUXJ3TllKV2k3YStoby82b0M4WFMyeFdyWmlmcHZVbUVoL1JPcTFxaXE2dFNZRWFBamNXemZPNWVva084NUhBKzI0L0o2TkJQdC95V3NIVkUrVTFZY0tsRk9HemdzUjBwblNKV3gvMzVZellwSjQ2dHI2Rm1pYmhDY1RmL1l2TXlIMTZ6aVgwVldYcFdlZGR2VGJQdGZsVzVlUlkyZzZwRVhBcDBXZWdkUktHbXlyNG9BRmJWYk8vdU8vRGU2alFCb1UxZ3hsMXdFZTlXeWJFWWpndXJlcS9OZVBzYm84VHlHTmpXMHNkZTEyQllhM29mOTlZMXpkeTluQnhiYkJGUkhzWllzN21HRUF6Q2F4T2JVMndwdmZML282Y1R6V2FEcHgvZnd3R21NYWdiVzN6algwdWxjTkM1L0RESEJxUEFZUytEK1h1WU9kSHBjNGs5YzhwY0dBL3dQNCs5bGlZSGpqMkZXYnFVaDF1V29PTjZaN2orRy81K2xuUm42M1hZK0U1STU0VzA1azhjcTN6b2RoZjg5SU1KdkN6Z2c2Mk1NdDVBUmYxZWs1dE5NQThNYXJSMDdsZks2eXA5dG85MXc2c2FGMnYxWEtISGxhOWRnTVhRMEYrVzNPdkhiSU8wMlkrc1ZiL3FJMVA3R29uVDFXUzM0RDVUWDAxREJIVGUrUDJPOHlHV0U4TDExSlNxSWNzWmVDWFoyZVRweXFpTzVNbEY4NnBieEJqbHZrQ1RxWDZNNXVqeC9FRDRTQ0FPRGNoWjN0UEpIV1pidzEwQm1VQjc5VS8vdU9QLy9qalA1cjVEejgyNC9iNlRVNlI1d0NPVDF1UGJUbjBONFkwVW9FUE5NUzVsZGFkWE9YY3JadnZJclBMMktaaE5tQVAvRFV6TnJNMUw4Mm9zOXhqVE9iQnhyTzVOQmgzSlBsdFBrOGVncDBaY3Z1OVpoYnlVanVpaGQ1Ym03NzFOYjNuMkxXMWlNNWNIaHhiemhnZmtNLzl6dTN6R3M5NTdUMTFiWGNIT09HYXZZTDlQbkN4WCtSL05QNGpmRU5MN0lPYnJYMnRIUStOMEJQTjVLM3IxdWl3M25HK0tkeTFsekxNeDE3TGUzRU1pM09uV1NmNmJ2UjczNmR6UVNHY3owcG5WTWJBc3B5S3pGellPcjV1Z3JwK1h0ZkcxeUk2bithVFl3a25wTTd6dm9Nems3Zll6OWVlYjJxUU9wWkJaemJ5WERkeGJYZ08yb3VCbkJmNnRpZzJkM2cvZ1M1V1pleU9yeVZGdDNtaVdzMU10N0huaG5QTmNyM09jME0vM29pemk5YTVtM1BQVUQ3bmZvNGZCcTUxZU1mMFdpeC9jaTBwZE9KejVQWVp4b0hUb3IrTmF3WmRSOWN5VEovTXNoMzlUYzd2RXp0V3RBOGV3RitUOXpWYjV0blRnais1eEwrZXp3N2J1cHpqVlIrajg3NE9MTE5PMy8walg5TFFqS1lVbzFqVzZ3ZWRsSFZBT05WWW41enc0Y2ZmWU03QUVjM01GMTBCMVhGSjU5emZJVDZUWWlTZVFjdTRab2I0ZDJyUng1NnRaVGgyZFVTWTVRUDdtOXB0dVkvSldzMlpwbk9zTEpGcXlqeE9MTThKdXRNRjAvVHdvSzRjMWNjM3hCZGQ0Nmg5Tkc2Z2VjMUVWYkpBMFFWSDFDTy9xOGVCZFc1dGMyL1hya0hXck91QmJqYVp2UWYrSHJ4dXZLMFZ2UFExdFJOM2grSW84OVM2K3AxNzlHTWhERjYyY002NU13RnMvVkd4RXRGb2FXbFhTdjQ1Ymw4Uy9VNHk4MW5DZUNjbzduVVlkeG1uUDBZMGZKaWVwNTFmczI3ZGNGelo5ZFJvUmJuTm1SL3ZRczJVNk83VjdkMUg2aGprR09qUGFCbmd2QkMvcXhibjF3NmZRU2oyODVucnFsby9teGxsODlwMC8xZndvdVZ6M1lEZGVwK1IvdHBuejZ2Ni9QRi9GaThaK2pRWGFiblAwTncrTHZvYjVWcHdudlBsSEZvWHMvMGt0alN5MjdrZjBWZ2d2RFBuZlYwdHVEWU9iWXVwNUo5dkdMMVJUYUw4WENOYTltYmlrTG9QMFZDTnpkQlZvOFMxOVl6VFQ4dlhndE1VQnUweDhMc1VBL2w5eVdadFFTdnFpTlF6NUFzMGpvZFpEYnpHTlg1MHhlYXlDQWQ4eFRuWlFuL2MyWmlKcTU0amQwQm03ODFHbXIvWHRjZ0RTMW9qMVZ4UHhSRDcwZXJaMlhLUE1Rd0FvMU5mNS9IVktLbWU1VzlaNCtFNTY3TFd6L3pDOGNUeHMwbzhqenludlZuVUNmTzU2d2JhNXhRYkZ4Rzk3UEllSFBmejJZNzlPNm1iaEVTZkN2c1llZ2FKVWFlV3I0dUxGVHhMNmt5eTBlc0ROZEJYU0pRNmZ0emJJN1VHUzM2VEZ6RFhVdVhxVWNBSHVFZWlzczYxYzhuOGFBamNwem1PcmM1ZTJ0UnZvSzRNM0VXL285NTRXd2Z3SWRldTUzTDU1TFVwNXJ4K0RWdjJqVnZvNkJQTlV6R3E1Vnl2MXBIaTY3cGNuZjZCZFZ1cVhidS81ak1mMlhNbmVZMlJPcGFVMFpybDNHdGdCeC8zSVk3VGpia2ZLd24yS2JtdTY0elBiL0JlY2lNVUV4MVYwR3JpenM3NnZVVnlBVWNNUXhUWDVkSDM1VGh0ZWZ0eW5OZ2ozMG1UWGtpcm1iblN1dGZWN0Q3V2xjc3hEK0NBQTFHS1hKakJOSTcrMEtELzFqSVg5SkFJZDQrcm1oM1gxZzRFKzE1ZEMyNjU3cWxyS2V2M3BtdlVnR09WWGpPcm05bHNmNStrRi9mMjhIZWE0M1MrTi9ldHplKzlXVytyQTNHcjN6VVAyRGRWL1YxTlgrdHdZYU92Rlg2WnZQdTYrbkFkWDFOdUcwcnF4NHAwUTU4Z2NkV29lcTYwdG85OFZjTWd2eTdWK3d1eHY4Y3hKUEJURFNlMFA5QkxZQmE2SytQbjRHb2Z1dUJ2dEFodEtybW9lRDFWb3RzN1VLYXptVHdyOUh4djc0Zm12V0Y1NzloNnh4eHFJZHJvcEhZZFFkMnR0WitwN2RWVW5GYzhkeVcrSDhZckVWelcxWmR5aHorakFGOU91QlJnZGlQWFV3WCtlaVZCWFdON3FlMTlvNCswSmR6MzRUR3d6b0JGTEdOcGNTNWxwbWdZRVEzU3NnM0FQQVRNcGZSbHpWM3l2Sk9BVDZTOFlTZTRGdW10RlRyTlZPdURyeUhLODhHNm1Hbkp6MHVpYVFqMXg2RUJ0ZDg2akVEN21tcmJIS3ZBSnY4V2UySDQ4MXpQTVJTUXBTU0FHN1hJR25EM3NDRDFNcHh6d3ZxdWlUN0ZPUnVweWhKMVRWYlBLTm5RdUQ1UG0zdVVOK2Q5bHVzcHdzd0J6RG9RWDV5MDR4K2VwSHJtUEQzd3JEbzZHNkpWNkE1eUxwZGRnL1B3dnZjaWFtUnUzREtHcmlVQnJwWGsvcHdXK1pEbWNuM3BnTjhEMFp2QSs0VC8rMHM4Y3I3UFNkMVdORHNqVlFNODYyaG9udXI0Z0VrTkNHckJCZmZ4N0xUd0xHY3hqZ1hzbjJIMmFCeVgxb2ppNDgzVWo4MGtVTS9TNkdXQTgrOWx3TzZ0THpGdDU2UjByZ2lISjNzbTNWcDd1TzczMmVuYTg1RTR6Q2JuQXNTMzAxbzdwTnBWV3NUT0ZJNWZrWjBweEFlVytYZ0xqc0RtL3FLU202Y05SMDhycmg0dVBuSnMvWjVhVmUzTU5SY3JGcHlTRytEU09QbHhiK1BIeWdHdmdXZE5GcDVGdEJteEx3YWJpZzA2dDBOMWFXYkZ0Y2ljRS94c2hVU0pZa2llTm42YW4ybmN1ZGZBamhVNVJhSWhPS0taK29TUEUvQjVudVh1bkxUMEhXUnRiYWJSYjBRdTl0c3pPWG9mWWpzQnZCN1JEcmVaVHJFUU9aYTBRekZ3RlZGTVRwUXhMYm82Yk0rSTRoSUNNWXdvTG9GeVZCSnVUNGJkUjZLVUFkOW9iSzRCcDkwMVEreDdBOVhFOTRUUHVVWm5jNkY5TG1lZTJoUGdYQ1Q2ZWk4NGZrWURIVEIxTEQ5cjd0UEo4MUxmVG5oR29iY3ZuSUxodXFWUEg1d21xN28rbGJCRGE0NVBzNDREb3N3eExZL05YVGkyZDhHcnd2NE52WXVmNDVkZDhCcVZmMVk3djk0eXIyV3hWZXZhQXB2RjRUaGxlUjg2cG5PMzJGK1pRdzMwN1kxWTJmdmlmRDlTek1RVHBXTlF1MStxNTBXTC9PTjVTYjVqVkZ0bkdxMkovdEdvOXBxeWllSkRncnBCOG5BOFRldTFKbk9HZ08wdHhhaFJNaHJvSWJMTS9WVE1jWGc3dEpSakpINUxYRHNNa1MzdjNabTBRbUxuT0JXVmcydWRYNXJnVUM5NEdMSnFqdGpMM3R6VHRzekZjSk5mZVd2M0wvcDQxaTJ0K3ZXL3h1bjZINi85RUUxbmdwZC94dHdmU3Y5UEplQklzVHFEZzFYbzN1OGV0bWNhOUlsSkRmSkc3YTBxM3k1aTNycGNPNnVhMTZCejFEaXVxZm9ic01VS2ZCL054U2tlcllhcnJ4TExla3Z6d2hKQ3Z5K0FYbWRGejczaVBqL3lCQ0UxeW9LK3dQYmt3Ym1LelNDY2tpMzZxMGQvdU9aMDFJS3RCOW9NQXh3cmJmSzRsK29SK0NtWmhSL25HdXlBSTN5dHhOU3E5RHVBSjVEcFIzNmF6NjlHMS9JbW4xK3VhMW4wYnJEZk5NbWM1RkEvdVJiRXpDVU5USW9Sd3JZSHMreDFmcE9lR2FmM1dWUHNWWlVHWnR0NFZGNmhJY3pidGVWS2VtR2Z1K0MvZUVGcVQzQUh3Q2tpdXFZOEhBMEtiY3BBREk4d0gyQUpsZnVicXczdlhPQnVsVGUyYUFqSWZuNE1abHF0d2QxL2ZGN042Ri9NVWxCK1dPRGV3VEZWLzZvbUFNRWpEM1pIWnpONTBMMDNxMHQ4dEdldWxsQmdaOExBMXZPNVh6ZFdkbWhvcHRWOTF4YTFXalhFc1d0THJKVzhkZUNlb213MDBMZXVwZitDdUxjdnZ3VnE3K1JEL2VORTlGWXQ4dTk1TjlnRnFyNGx2QjI5T3AwcjFiR2lmUjFtci9sWnFPOXcvdG5TbnQ2OG9tZkIxOGRPMlBlNU0zbnBXa0ZZdysvNU8vR1lWTy9Bbk9YWSsxVmJyVWd5UzhGejh4Wit0T0Q3NVRqN09PNmRYdEpNS3p2M3QzdlhVdFlsM2hzUjV6N045SFRiMkRUMjY2NW90dVVzbkR1MnRuRkx1TjZyZXArUkk1cTdJQzd6VlZmamtWdk5jUUNtcmI2WC9odm5sRnZrTkRRZXJPWUtiejIzM0pURCtsUHpWL0U5YXp5UHpaanJGM1E4TlVyZHZuQnliSzBET0JtZTQwalZCYjlySEJITXg3Qyt5YW5SbkJyZUh6UFYzTU5uYVIrUThMY1NiclNDM3p6ZlozdlFteGdjdExmMTlQaTJWblNqRHB2VEhpdlJLQys4YzNhanB1ZldDUGVheDBxM2VkR2oyNXpxUTNLdTNmNDlPVWNxZmsvZXNWbjR6dHQvYTRSK0hFUjErVW9WM2dQMjgveDg5THU2WmpUWGhnVSs1amUxbC9tZGFNQmo2R2lOSzYvMWpXT3FwVGdBUHpoQlhUMWovTGFCR082cStJTHBMTkthNTRFaDljNG9BZjJkR282ektudmsvVmp6M0tqa3kzZTEvQ1FrZHlEY1JjQmI4R2x1anhZNHlHdDkzMnZZUngwNE9sbGQ2d04zblRyNDRFTWVOVGZENmZlMW01M2hlZWpwTzNMaUMrNjJmbGw3bCtjZXIvRlBKRTREWHJnZ0xHcmYwSytUV0o1YjNJTnB6dWJjZWErWU9JZkE5Zy9hSndWL2ZXVmNjdkpqd0UxV1lxRTVYTUFlcVVxbnlieHlTOSs4b24vLzZPdEdLTmFQZ0xQS0huN3RuZE0xWjRGMWJqUkQzdmJheUtyVHZycXBQd280eklzOXh2R1hsYlRNeW55SDB3WVlTS1pSK2RCemxNMzlOOEJJdG95VktNZnl3Ni9ycTBycVdFS0V6K3NtNy8vKzJlaDc3T2ZxMlRsMWJDMUVGbURUTHZpVjNNamZhRHRYTlNJRTJHd0QrblRGTEVNK055YzF1VmRlZXc2cHZhNXJqM2o5SjZoNzJ5SS9WeU5sTGV5cGdSNWRxYjZUM2hVckEvWXZXak5zdFdmcFJGdEoxUVRQT25jODZ5a1pEU0tLVlRFUC90Q1FhRDl3NzFuYTZ1SDdnM3VldHlaNnVMWFBwVTJZL2l3M2MzWjBSR1ZmWUtmd3V5Kyt0NzYzQ2ZXSy9EMjc2dnhnRE9iSncvZGVOOEp4OG1FMm4zNjlZeCs4dmR0Nng3VUVxTG1WTldoTTRHeGcxOGZ4TnRGS2RIZkVob090VjZYcFU0NGhjNTQrTW5kQWNBNjFjeHB0ZTRzTnVUaWE0THJITTRKdjlSdnA5MWYzTEVweGxtbmVqdkZiejZQMnNtQ2d0SzJQNFBpL2s4ODlpNEFsKytwWTg0VWI5d1RveC9NY1hrelBCVGdOdU5pNzVueEU4VGQ4ZjRrcm1zQnhRRGdWL21NMXR2cGF6Qlc5WStEOEJINU55bzhnaGtmUU95QTRqd2I4d3pRdXNTUUJ2ZFZxa2pTcHZkVHBoVEhiTGVvS2orR2VaMXE2WnAyZmFWN0xiWTVIdjFLM0xzMFFBR2N3am0wc3FKM0ErcmpXRkdZTE9INll4M0hBdEszUC91NWFFN251QjI0by9QemtMT040YTNOTmlDdGNKby9KS1hOZDByWjFldmE1L0hlV1Z1Z3pFNzFBd2h0S05Xd3BGaVJzWExkc1hxTnVtUXZXNjYvZWM3YTdkbmh5TEdudFdOcit2dnpIZlBJSnYva1NNUjVxb3QyRzgrdU9wNXFzRHBrVmE2L2pYRHRyZEs1YndHV1JqWWJ1RVExTk9pZitiZUYydFdQUTRteXY1TUV2elkxSFgrOWFCNFZvSFJjOUVmTC8wamtuQ2lITTNRTFBBTk5JWnJ3QlJ2YllHTGJ4ck5xQjN1dER0S25yNndvdGVqTjMxci95dXRtUzE2VE9mOGJQaTVkMEkveFlTU2lXdms3NzUzck42Ti9FRmNSeG5UZXQ0K3BzZm96VitrRDd3anJ2RU9peEVLejYyT2F3NmtOZFFKWVErcHQxOGdsTjBKWlk3NmE0aVB5N2QyaGpSRGordThyM3JTcVozdzJPZm16VTl6M2JhZFJPcjJtZGZwd05JWmlTcS9kUnRzUFNiRExsOGRrNmRKYWRjVi93T0xrS1RVMU9SeFY0U3lLWDhqR3pYcTNmTmZjM2RmVXVackQxVmQxY1U5WHNOZTEvTjdmVEtlMlhaNEVsSEJ4YjI3MFh2Vk1PUnl4bFY3ak5jeTFJaW9tOTNXK0l6WmpWOEVFYjFkWXkwQW13OUNPSzlSMjZPVVBZeU9ielBMUzU5aTNqa2k5NDNTKzUwUXYrZURhend6ODd6Q0RjZmw3R3AwOXgrZjhtenE3R2Z0NFJld2RmSlR4eXRSeFJ2NUY3aWRNWmJhdW5tZmNjeWpVTXlPRnU5aWNLSGQzZTNoM1c2TFFQQThKMUN6MG41UmVMZzN6R2piV3MxY3I4MDN2NDAzdjQwM3Y0MDN2NDAzdjQwM3Y0MDN2NDAzdDRaTzhoUW5GYlBMNlp1Q1VlVDJuTllVZHpUc0p4bitOSzVEU2xrT2cwcVZkeUhKZDAxcFQ0cTlTMWxKWDN5SGlwaHIrM0VxK1Q4N2ZtK1NQRGxvUmtwcmpnOU0wNXBnaTJkTzNhazhZWVFaWlRQUDQ4UDJlMTg2OTM0QWM5UzRnUWp1ZWF4RVl0NTRHYjFoRHUySHROK0ZNUHNHYUxhajBlNkUyUkdzMURhbk4rYklhT0dOYlVBNi8yRnNqbmVCL0thenNSRG93OU9UUE5QYlpYeXRVUDNCak45eXFwcGRGY2VBMXo2SmF3QzBERFE2YjVGZU5ML1pEdncreThSMzVXODMzTlpqVmJ6QXhnMzE4N3c5SDhldlc4SnMydmhlTTl2WlpmNFdOTkl2L2NmcVRrejBkbXNrdjVidEZIWVhWK01tc3dyOEZoQTBkZzdOaWpSVjZiS25TYitmcEhYVjc3VitQQ0ZYelJYRTgzNjY5TmRYSk5XNC9jZ1NhTjFQUE9MN1J3UTFjMWp0QUhCcDNWWFBzdjEyUnpZaHpEN1puV0RieXJDaHZOWXpXY255RHg2WWppWGdmbW1ycWpoU3NxSGRjT3d2Y1p6dnM3dCtwZk81aUxxOGlCR25MUDFuRHdWNjF6NWU4K3pFNEdzYkwzTElQd29HN0srZGVGL21hSDR4Zm05QUlIQzJNZ3ZZM1VjK2pFNXA3eXJuWkdxbkRFY1lYKzhneThOMzZzckNBL3pQTW92ZVBZV3VlajFpM2x4bEFIb0cvOUVYK2U2N1F5elU2T0N3VHk1Z1NmYzlnZisrbGlZOFBzOFM1NFZmYUhmRjdZM3AvR0w1T25uMmFaTTFoTGFVMTBTR3Z5TDl0Rk1OUUVWZ3NnZnBkb3FKWi9iaTc5MkdRelJGd3NsTS9rZmgwTkQ3Mys0bi85cnkvLy9iZi84MlhqeGU5Zi92bkYveFhzLzNGNGozZVJkM2pmL3ozejNqZUhYMG44OStYMmY3T2ZMamY3ZzdmeDMvZC9UNzA0K3ZLM0w0RjM4TDc4ODh0NDFqbjBZK1hrbVlYN0dxbkt5Yk9nelp4QUNYMHpTYndzek1aeGRCeDNuWE0vcHRMUUE5cmVOZ3NKR0VNMVk4K1NxT1RCcnFCNWdkQkNKdktNbHhMSWFvbnk4K0NLWmpLT3dieVdnUlh0SVUyQzcrYnVjZWljeHF0Uk5sN2g0NTlTWFM1bEdDbUVjcHJGeTlsS3hjL3RTWEpCTGY0SzFDbHdML0xHajN1Q2oxOFgzbjdxT1F4VU14dHZkaUZPV2Z5TmVjRDNnYzJJamlwU002YzBua3Q1bm4vUHZQaCsramN3dGp3amtrc0xzN2krbHRQU3pMRmJvdHRzS084RFd3dFIrVjRLQ2h0MjlBNzFMZXBxbmJmUy9Ud2ZSc05keDJObWhiK3phKzRkZS9SMVJLU1JJVnlubEpTVW5rM09ITEVITG9WY1N6ODVsazRrdS9PalRhSW0yZmxRZW9HUldWdDdRZUpaUUphVW0rNTRKdi9MRjN2SkhML3psKzFpdkNHdEd1NlpacTdsSkdVNnVmeDlGdXRaL083R01kUlplQnY5aUNJNUJPb05qcDZIamxPK1h0QXhMdVlYUDcvaFVnOGpkWmNoVVpvNk50QVpKSXoyWWh4L2xEUmwxODZsRlUvYnVqRDR3L1dSWlhZY2NLV0RwSkJZSkxSb1lGTmN5TXUrYjJvRnhWR2FwNU9RaXRXdVQ5N20vTGorZVR2enc3VXZ5Z3JzUG9LVkVxS2h2SFhlQnN3K1Y1NXFIaHd1dFVCZE9VSnJaVG96bld3dTZsdlhFc0pTcUhCbERQRGF2Z0o0VEd3QUhiTXo0LzVtVnJoK1FoZUYwMTBjY21DN2hyOS92UmgxeHlreUsrZG1oWHlTTHFBaHBjN1BwVEw1RUtrNmRYVnNlVmMxV3RKVXpuZHF5aHJYYWwrN2xydERSYnN1cDlrR3FWKzZuaXpGOTBpTDY0U1BGZXpER0EwVmsvcGp6M1UxVlZWb2VXWEQwK0JoWDQxL1JtV0Z4U0R4N0IxSVVPR2pFbGxLeGtsUTVXVUI2aDlBMm90S1AreGgzYStsajRSNkozV3RIYUcwc2lSb0dicWl0SHNIMldWQ0ozQzk3Q1ByZE5RbWNlTnZYMGRxMkFtR2N2WjkrZTNvaWxGbkhPK2YvRlRhb2JTM1FxSndDUEJaTlZ3ZktWMzd6dG1ZSU1jN0ZvMG9pTTM5dUt2djNGU2c0YW9ST1YxRDhPUDVFYi9ic1VYV0FtMW91VFVXMXFOdWNSWmVDVW1xUTJnaUtmY3huRzNhTWgvQTV3bDFXVUZEbDB0dDhIYkEwVlhOREZPZjh6SnV6RzZZYlZ4UXVGME5XZWUwMUVka3luQ0tLTVZFM2hIa2pHTS83aDNZbUNTS2pSTVNveVRJYVJ6T082Q1p4YUZ6TE1DWVQ1NzJBbVhjdDZ2Zk9SV0paQWloWmpSUFFKbDJZeng5WmowdGFpbHNCZ0tVdlBDOW8yeTc4SVpHeHg5T3ZvN1Qzc2F6cDBVTUpFSzZMS0E0NnJ6UGVoUlNFQzBEMnpqNm04blJWVTNSdFU1SFg0dzJZNHVtV2dBN05WTjMxZ3Q5ZFgwQWV3TnFPUkpmSVd1Nm9wUmRCNkN6dnRLbXJBNzU1WXRZcXczY2hZd1dma3pYcnFSUTErSVc4M0lzVHc1SFNoRm5VUCthdVNBeEYrSGZuL2kyeWNkMzBhQWtxRVlaRXVFK1ZDYVJkWnZTOVNNdGhTLzI0TjRNUnQwQWxCVHlDUkVLRnRyQ0FhcFF6dmREMnk5RG9rQ3ArOXk5VjBYN0RXVWFhQW1scnVWQ3VqcGV5djMzR2Zqd01MRE9uVEcwZEF4S3dSQmxPUFptc3UyRUd2VHA5WDRxNVBJNk40ZEpsTTVLU2x0VC9oa1B0eXRzQXNZSFZ3Zy9zejI1TzdXdHZKOGxzNk5CcVYzSVJtQmRPd3laUEFLakVLUCs3N1dXdW81UTFhbllWOTB1M2JZb1Z3UHRub0pqQ0F2R2VOOStDM1hoZ05tU1NmMDh0SjVza0lYTXgxQnpYdzQyeVNqdW9vU2RwUWFoekYwakhQOFFpdHJvSGVpUWl2SWYrTm9oUGorbVVBSmtNQ2ZIbWxJS0ZFSnpYTjgreW1sNG9WU0s4NE82VXZsN1gvZ1ZXRnJreDFJRU9abGR0SC9HZGw1bVBCQ0tYQ1BEdWFDL01hTlAwN0xqV0dUQTBmT3Q1bGtkVllSblNUd0Y0QU1wd3NtN2FrMEJwekQ2SlFwSlZDUHNEMEpFV3g5b3MxN01JdjNIMjVMRUovK0pkOEh2dlh1Zmo5cHd5aWhOQ3ZySk9hT0VMc3V4MUVtRjRIZC9BU3VvZlorcXNFTlJ5OCswbGlTQnMyZm5kb1RRSHh5aWQ3TnVqT0gyZVQ0VFRRbEdHcmpSR0djbS8zTHROY2tSWmdWbERPcU9DTlY1SEczZUxPVTBiaVF0MGg2V01lckQ5emY4Mi9ZVW1wK1JubTRGcS9tUDNoK1ZNR2trd1gycmRjeExsaGN4UzRrdWlLc1Y0Wnl6OFpyazFIWE5xWWcvdHk1dEpHVnlpZS9vdmRHN2FpYnozYTdWLzJGY1MvVXNjKzhxOSs5MVZwTXlpRjhHdWU5U3pKN0hCYm5rV2NON1pIV2RFZk1aVU9zazE4bHJaRWtUMjJncllVL2ppVkw5dXJFTnRwWTlZaTF3V0w4M0N2TTcrcXZQN0RHeTVuUDZIbUFOMWVqZzBSaVhVRkx5OUZ5WGRjVW16MGxpWTlyT2dKb0FPNXZIaEg0UHpuTWNOMU9vVGhLb3l0TzRMMmVCcFc5SHFwSzEyZGQ1ZlhSRHFIdCt6SlVWMEJvMm9ENjZHNXBIYko2dk5YL2luZXplM2pxa0hsc2FHYVd5d2tDSC9YSGRHbjhmenJmZm9SYTNTRVlEeUdNNkh0ZXVDc1JvNzZwNjZNZlQvV2lvNzRuTUlvbmIwUkJ5SUFsOHdiRFZkNGFrN1RsTi9ycm4xbzM2MTRQM0wxS1ZwV3VkSDdSL1NidnkzNzEvNlROa0xjN01WakNyeXpnNFVQV3RZWWRRUDZROXdhOXRmTUsxODRnK2ovSk9vSHhRdy9aVEp1c0J0Z3JuQ1huV1V3dGJaeU9HeFRzcFlFVkNoRFpHeGtaOUxuOU82elh5Mjlxb2x5TnJMUjMwV01tTks5ZVI4L1k1ODF0QVQ1ZERNZzVFem92a2dmejZNSWx1SkVvZHg0cndlMkR5QUh2OHQ1NW9TZ1VsOFJQMGNQeFlLVDc3M1BhWm1lUVY5R1NwYnoxRTc3TlNMYWFGZlQvQXpncy9GTDIzaUp0cmFqaVFTL0h5MXdUZUFNOWFqS1pONzdoUGVwYmtmbXdwaC81UTNsT2EzZU40Y2Q4MTd6dDdMMlBCM0Q2KzN2UDV4KzJKRC9kVDZvTVFYNFBmUlpBeGV3US9KSVk3bi9qdGtJNThITjFsdmllUys1N3BlUUcxQ2pWYVgwZ3JnK1R5ekhyYWp3YlNNUmhFeWJndksxQi9HMDRZRk96bzJ2cDMxRFVVV3BlN2J5M3VQRE92MWFFYXgrY1BxWFBldEpOY3hnVDZYdFlUbzVPSHM0UFpNTmN6WE14WTdaSjdCNFEyT1VvZ3ptTHY0UG51ZS9vZ2ZlTEhpalJTQmNHbmNpSW83aVZqaTR3NGpKZE1JbXhlc2xQOFBBYWhTc2pJZlYzYXdPbnUvY0RUc29QOWJiVHd2UVRIeXUrTnlxS3daNGhnbi9qWWo0bEFJeU9BSFpGOTBzSDM3bHJCempuZHZYWUgxOVkyN2t3K09iWlJBeDMvSFdmeEoyUFlPMlFKRzl4TG5WUUJ0dUdEWjAzYXgwZ040ZGEzcFhkTjZaN1BjWGIrZXUvNTFFUjJ0ejBrOHJsZDdkdUNPUFZRU0ZrWVIyUkZxemIzUk9QZ2lXTnBFUnEyanF0RFY2VVNZckd5bjk5VFAzblkyZitZTS90aVBSaWU0ZURZeitEVDMwVjhYcCtwMysvZy9Ibm5ieVlrbHhhanhCWFAwV2g0d0hIWG52cmdIdWwxQWY3Z0FINkY1bTErYXo5RjdnUGc4RkJQeE9lNW1kQWNqOGdBcWl6TzdzVTNjaWNZZTBKZG5jVzhNZVR6QVB0L1h1STlOYUxTa0szMzF1V1oxdGMwdEJ6dGFRLyt4cm5FUzViMkVqUmNMMFliMmpOYVBpMU1SbWZBNVJBc1pwbk9wVUdkSk1Dbnh3NGZzZmMveXNqZzkzam52bTBoclg2ckZrdmd6OFdvTUpHR1pldVJqQlNjODRjZ0IralowMzNySEtHb3UrSjRLS0tROThqdHl3Smc1cGJQaVdjYkVjTDUzVkEvK2h2NDNmSjlWcEoyYjFWZndua2JnWFgvOWpwZmEvbjVHM0VuTDdXOGNGVXpkbXh6VHpGSE5FWXM5VUNPYnB0NGd2Z2JUbllTK3ZGdzc4VW8rWW1PSFlBODdSNlZuczFzVlhjbFBYV3Q2OW0vdTVkeTBXTXlpMXJEcC9jRTdTVTFyS2U5dHZQYnhzb2pNckNsTldhMUlBNFBuZU1aUE11QldEMC9OMVR6VDgzdFQ4M3RUODN0VDgzdFQ4M3RUODN0VDgzdFQ4M3RUODN0VDgzdFQ4M3RUODN0VDgzdFQ4M3RUODN0TjlYYzJ2cE1vSmhRbzF5YXErRm5DdnpZODdhaEw0NnV6ekIrSHZlWkVkeTFNWGJ0YU9aYVRxUG4vb2hQb3Zqd0pWOXJKTGtsbzNhZGkrYktqMDB5R3pMZ3NPV040b0Q3Y2ovOC9TMXFSZTFtS2g1VVgveXIzOS8vZmZYUDMxc1h2c05INFBPcUlSWWNNUCt2RC9lenphbmZHdUhYYXlucEduNGZzcFNuR2VrUGZCMjlqQVI5OFIrVDhLOTRucnNsL0xQQTFrK3VKYTJiejBUcWd0OEYrajFDb3p5RTcrT3h6bnVjQndkaTFQSFVuaEQwNVpXSHozK1I1R2xvczY2ZXRXOHFvY0R4ZDh3cjVISS8zbi81Y3lCOUVwdXBTN2hFTHZnVFBpdXJXVDhmZzZ3b2VWUE54TzBDNThYNU1STHZUZWRlcW5zUDNOd216MlhBKzF3eVY5cG1mcVZoRGFpQkQ2djJSYlg3dTlxUGpHY2NodzZPR3hiYmR2NE42SmdNNFZvZVZHV1RzN3ozVWxDekYvWGIzcEpTaWE3cDlhTmlScVZxL1p2TWtlZnoxbzFweEtaMFRwelI5UGtiRTk4UDlJMUlMVXcrNFhqZVU1V00wSUhwa1d0VjlEYWF6WEl2L1ZqNTFZTGl2dzkvejhucTV0U2N1ZTBLb2QrZEhEaGFzNFd6MFVKUHZFbkwzekRXSXhTQzlaU1NWeWs2TTByRnlMMS9TVUE0LzE5Q1Baak5RMlVsYVdEMWttL3A1bmR1SFd2S3BOSm8vYy9za004U3JwZGlQWEJ1cGtXdXFDU045bmFsUkVNdUg3WUJPZDJXMUpBRysxeko1dHdVaVowU0JTVHRLYTF4ckUrNUphRC9YN2NtUkJZYStDZ0kxc0JlVTl5QWN2S0IzdGhja3hrVTZUaFN6MGNVQi9oOUpLNkZmODcrUnRrM1c2Y3FPOC85NEFybnZDMWxwMmF1cFVkb0EyZTBBTDNGb1J6NjNXbnBuWTc3OGhHcGhKZkdqYU8wYmlhRzRpUnFZc3FyZEo3d0RFYkpudlJqUUhMNThqeElUbWNYUkNDUk05UUVGSnZyQnJQMG5aR3FMTEVOTTFwSXdCY1FlNmpKZTl2bWJ2SUtkYzBrZUxsdi9uQUs3MlI2YTE5VG13VTdhelV6eU9JRDRCaXlnbXFxWlVxai9ENlVkMzdjTUYvOWFHY0srM3hKQ2c1d0hVcE0rU2lBMXBySkgzSDdzU20rZ3Q5blpOMzdwMFZnU1h2WDF0bDNMamtmSDZFNElISUVqWjZwa0o4QjNweVpBUGYvVzJqemg4WXhVSlg5bldzOVI5ZzNjNVM0YUdNZWNNeC9NVjlhNGlRcGM5czFXZTh3ZFB2eTByWGNXZ25JZSsydVJYNTZZSDZpL3UvTUoxK04wbnA2YW54TzlEcU9kWHA5V0oycVJaL2xjelg4Um5Td09OOUtnNEd4YzBVenUrbWpQdHJYUytsemZYbm5xbkFPeHJTblg4Z3hxdnJXc2JVT1Q1OUxiYTVTRmdpcENyNHV3d25rTWxQQlVJUGVwSy8yOXA2bFN5UFZPTG81ejRvV3VSc3p3M3M3cUlzYnEzSUs0SXFndllxYitLRTdPSGtHM0hXWEpRekwycldOMExQT0daVnVBQjRlQi9KdE9oTk9aYVlDVzhQNVo2V05YOFNzMkFmSTg4RWFuNjJNL2ppcGxpVnR4ajBCNzBneFVzZVNNby9qVzJ6TlJYS0R3KytDeGozMHU4YmNqNVhFRjRuTW1LbEdCejVXcHpaRHpwUVBzbHhQMkhaQ3RORnBEd3FmbVNRV1JLSVU1VGxZU3ZzamNRL2tJUnZRMFpPK00zQ0tRbTlrQ1Z5S3FzbjZPQVE3R3A4bHdsZFZ0Z0ZTNzhEMi9jejYvWGh2NEdjQzJSTEtDMFBpUyt0cEVkZzY0YWZqNDFjdUxwK2FzbFp3RXVoYng1STJ3RDBFbUFOOTVkcHlCK1EwNitxS2Q1MTFyU1FnQzNyajMySXZRdVIzZGFBRnAzMjViV0FKSVZvU3JodXlCc1U5QVBlaEdxMkE2NUhrTTNodjd2MVVEcDBZYWxNZDZuOEtHMXJXMTJaTnN2K0EzOCtKU2E3TEtPRlpMRkJuWThoU25yaTZUelpaK2VMM21sNUltM2dEaVZybTJwcm9Xc2JRdFNUb2Q0T2YveTN2cGFoTEdLS1prQjRnN0lYVXBaeElKQWZCZTZmTTYrcVcvLzVTb3JEWTU2TENKS2NncDNiN3N1Q3I5WHhabzc2c0FwNmxpSVAySXpXS1IzMnA0QW1jNGYxVXJCSEJLT3FDdjlId2ZlL2ZaOC9ueWZLMGNEWXN0K0M1Yi9selJVZnZTaWU1dGZadzNaZjEvdHJ6RWJsbnl0RmE0cXV0c0Fmc000bjhIemxUaWhwZGZxYVU2a1J0K3hCTnBSbDVub1E0T2dSVzUrdm81YmxoZkZWZkt4Z1IrWlNzbnRQa1Bnd0E0MTRyOTZJSHdNSGlkclVRV1FLMno5V0ZaQTllazdWbjZmaDNpVnZJVk5CcndabmZ1WlRSMUxxVC9Femp6NzBHZGp6MTQ5NDZzSFRnSFNUNE1qbHlSQnlmVFVyZlFkWVc1MlRBSDB0NWNrRnVHdXdFT0JXTFBqeHcvcnFXa2xCWnJwamlhb0d2bEdBRFRnMGt5S1ExU05uYWhNL3VBOFlySnV2Z2l5QVBoZmR2T0ZJREFYZ1pOMGFFN3dtZmM4M081b0xQck9EakpkVDVQTGRwSGcrbWpYMDZ3MEtBYjg4NVZSa2VyWjFQUDA5ZVJwM0hjdVRKWVFBUytFOWZSNHFFcGpQQmMyYkNWM3NXNXY4R092NzA5TldlN2NvL0V6cTdIK24wZ1J4OHQrdmJOWGtHNDl2bTZxOTgvSFFpc1J2MlY0cVJBai95QU5zUnlGZWFLRDRrcUJ2VTdoZlhrZ1JVaTZQdUxFWVJmTWV5TnIvc2E2cGpuVE4zTnFxOXBtbEp2MURjNjlaSmY3YzV6eHRKV0g1Y2E0amR5SmxTaWxGM2FDbS9PSllRb1lHZXkrcDdPSTZKZThkeGJENDUwUHVZSjQ3WU80dzdlb2dzY3o4Vmxheit6TGpnaWN3R1lsM3R6YkVONE1UK3ZwVGZYeFZPUW9LWG1KanRVUEh2OVQ5ZWxWTmlpWVBEKytyNThOM3NiSzFVS0Q0WGxXUW9kcS9MYjdzZjZXSnJkUVlISzJhZkVkQjR6di8vVzJMUHRyc2Z3a0VlbTd2aTg3Tkg3Wm5HZld1UUpUTDVtRFNxbHB6bFpVVnVyM1VuUDVzcS80YkdOVlYvQTdaNFc2cTZXZCsvVWMza1psOGI4Rk9lYUVxMy9VLzFmZGJWWVpDbG5LN2RFOHhEcWVZNjF6Vm96clVNL015dVpmekkrelpGelRRSkxHRkpPSmFkajdYd2V6bVdhL3JybGZVNjFRMDk2eXhVMVlhdmNMamxuK0ZsbW5MSlBkSmpZSDcvQ0g3bnFwNUFHeXgxRmI4ZjViU2U1WCt6ZENsT3YrQjBwOUpHWWs5QTZqUS84NnQ4bHBQM1BTdjZObzJ4c00xejVwYjVIenhmNjN4dlFPdWRwRjR4eGpIdVdPU3hUejNvLzQrSlJCcjMrM2xEenVNQnh6c3JFSzBWYTFxTENibFR2aEw4WFhzZVhTMXliQjNPU1QrVmY0QnM1VWJmZXJiOGdrUXBSbXEwQ3Zxbnhac1ZaWUQ1RmVUSWo0V2Qzd1hleGRjbS9KRFFPeDlHMUNmVVlWaWIxMkNhMWRZN2k0OWFKOWRxNnJXMTd3UHdYdU8xV3Z4SHo0TUdzd2lrdHp1SGZ1SzhNY1pocHBwN1Y1SFR3SktpQzU4V1V0d0FMNGZHYW4zUUQ0YThoMGpjaHFqL1dTd1I2WU8wN0FPL2tINVpmYzhJeDM0a1o5T2podkozOVRLV1VNY1kzQ0Z0UCtCNm8rVC9mRStMYU5rWUVWTEJCdllqTlVxd1R3RXA5aHBNUGIzTzBZVTZiUVM0ZDA1THFuSWZ0dUprYmZLKzd1c1A1N2lQRnJLcWpTUkhPWTdkN0o3N2ZpdmlGb0lSKzNEdTE1ejFyYkVHZC9kaDI4MUYzY0p0MnZsMU9rZ1VxdWZPR3NoQk10OU1NQnZUaDBpd3VtcTBjVzI5cmQ4WWVEZ3VCTDBpQTNSOTNMalFBOEg3Yjd5VVpiVGsvVnQ1L3JmT3pxQWVSZS90RVhqQkVmYTVJTDNkVmhaYWlpZ2ZTSzJQZEdJemNTM2dxS1YxdlhDSDFMcWFLSysvQjNsM3NZWVB3bEtodWx6azAvdVZTYlkzdU8rR3M0OTMxRDZxc2RXUG1GVnNKdGxLTUNqUE4zKy9wbnZuOVc1Y0FmRC9HaTN5THZMM05QOGp1QStpblFUekM3NW9nbTRYclVremZiZDFDVE1paGhHcTBuclptQW5wZGZZQTArT3llSUd6YjlJM29lZnl6WmoySHQwYnFtOFhtMnZRamV3em5nNmk4OFhuekhrK1p6MlZlRXlRVmUzbmthVWtPQWQ3ak41Tkd4NzJWdjFWb3EvNXlEeVJ3M3ZmVWN2OXp2UEhGRncrcElmQTVxbjg5SVR0YTBma2dEVWN6MFJCYkRiSUZYT3VwaFVhZ3ZSM09yYURuYXZXNHZscWJleGVpZmcyODd1UG1OZjFWUVhIbXlGNmFmMXVwZzdZcXJLbmRhWVVOSkVzNThxKzdYVVI5SlNrZlQ0UDJvQlRuZFh2RzlWeDdzTytOc3BsUy9xU2k2cDhGdnpGNitmbU81dlp3R2ZlZlo2Yk44ZTQ2eHptZ2ZCRGlWSTBwdmh4djJzZWtLV2s3N1BQNEtla3lMV01yTUR3UGpYT29hdDZzRyt4R2JsRGZaRGpRcGQ1TE1MaDI5bThjblJBdGtteExybWRMZ0phdS9OVVJjVG5IMG9aQm1mT1pvKzduaHF0UE5yWDg5UWV6dnVJeERWZzBFd0p6czVwUmUzZTBsTWMrL0dhWCs4ejB0ZWsrWC9rOWdzL1Ivd0pQbzkwQ2NXVGhXT2Q5NmdiWkVWZjJMeXByVmFiK3pTTWlUODFrOVlrdHluaWg4YTJ3TVdjTitKdElVU3hzdUZyZ2pkOVNxTVlXVDQ2R3lvL1BnZ2lGSnVwMDlKKzM2cndIS1IrWDhhUDhQTVlyRTk2cXExZkx5dTBBbVBVMVE2T1BTWFArdUxVK2FiS2ZCL21QSVptUmU5Q1dUTXNnV09kcHcxblhlN2tnbWdlL3pUMHp4L2ZIM3ZlVk40aThYeWhpWWJqRm14M1pvajNMVnVia2FwSjVabGZXdmUrUFplSzkzWE9HMG4zT1JlMzZDdlVsWEVzVTF1L2FmS2MrVHZzOUE2ZWJYVGF6RzI5ZmZ3c055Y0M5bndNYk9NVTJCeE9oTm0wQ1AwVWZIWjFBclZpTGdONEhBK1JheitYOTBGSzlGMDhISi9iK1B2MDNYczhwOXlHTjNPR1JuYnRxMllDTlVDQjFHdGI2SHhHWk9ZcG1PSTg1N0pmUkRCaXJCZFh5bkVXanVWMlhIdTBjR2J5eG8rVlZjVVpndmZRRG9uVHo4NlV3Ym5WdHA2RFAxUFVTWE04OTVyOEhQQUJXNDlxWVJiMWlzbzZjS3VaR1ZyVGFxRHBkM2NOTzJsZTkydUNPV3R5dmxYZU45Zm5KWDZFcm5uczJWb1c5RnZWY1J2bk0vZHdSeld2cnp3d3IyazRBMUpYYjJuSkhjQm1xMlIzWTBUVmVrZFhaZzlwbkRlbGU3Nm96NXVoSDU5M3JnMzFCOEJ2RTE5SmMxNUxrdW8xQVdudGpmaWFIY3dQMERtdzZucGJlMHgzczV5M0NWNmxRKzUzZXJzV1ZscnZUNXgzdmhxR3Z0aThiemNuZjg5elgrN2MyRnk5V3pyT0hVNmVxbVRBNDdFRTNxUjZUR3lUbUhzSTNBY3Q3dkdNdjd0MDFnUWk5S2RTMTlZRlpPWGNkcFJ6Z2RTcE9SN2xMc3duM0xaM2xnZDk5c3hoTXcxWjIvNGoreHpGb2k1eGZvYlBXRWNrR3ZVamhXS2h1NkNwejJadDk0R29TSDRxcjVBb25PQ3NyY1NkTmZTUE4rOHZueWM0SVZWSnlCd0puYk1nK1NUVjBHNkdVV2lyM2VoWWVpTnMvbzFua0oxdWdTR245aE5TVzF5NGFpL0s1MStLZmxIeVcvcHFkK2hQdHY4T01nZlQ4Q3o4Nk1PcDNpTmZLd2Zkd1NHUFI2WGZrZU92bElZY1k3TGdFK3ord2hIREVHWldvZmFaYzZIZ3ZIL250K1J5YmRNTHZWTVR0ajB2NFNONm9pMXEydmZ4eDdiZ3I3cnoybTI0cDFyV21sdm85SFp5SDFJL0oxdmFvNitQNEhXcjVWcHF6UWZWd2g0L2JZZnl5bzlOdkdlL05vbVo2bWVjUDVXZmxmT3lVaDJKK1hNU2cySy80bG5TQ2czTmRaTytCZkZqZi9LOFAzbmUvMHQ1M3NQMjlOSGZ5TnZic1gzcjY2V3VqZmV6WG4wMnRiRGp3Skx5dWVPSFhkTUdQL1NZZTJ5SXJhQyt1Q0xmSlA3dk5pZFlMOFc1SXJyOUhRS0s4eG5xMjdNRDlObnY1V0dveW1sdjdZbnhUTTU4MVN6dHArdlhrV2svWXZxVjluVmYyVXdXNm1xaEs4NHZmeTQ0R3kzeXhaN2d4K1UrUDV2MytMNlUvK3ZuZFB1L3Z2ejMzLzdQbDQwWHYzLzU1eGYvVjdEL3grRTkza1hlNFgzLzk4eDczeHgrSmZIZmw5di9YZncwOWVMb3k5KytCTjdCKy9MUEwrTlo1OUNQeTJrQWhCeVcrUlNvWmtJcGlCTXZDN054SEIzSFhlZmNqNG5jOVdpQTAxemppTXppVmczVmpEMUxJbTJGeGE0WTJZWFdxQnlpV0RvR1REYUJQUllaNDB5UmVONjc5dWpnaW1ZeWpnRVd0QXlzYU8rcVprcSttN3ZIb1hNYXIwYlplUFg4bW9lTlM0NEN6cDRrNEpyVmN3aXVjTE1MZ1lwNFl4N3d0Zm9iL2VSYTVQaHd1OW94c0orLzhoU0ZmaXA5ZFN5YzRtb0Nta2s3aE1NUmVseXc3UUNoMXN0MlllYmZRMThmZ1VFQTFQNzdrcU1ubklNN2ZtV2xoOERXUXZTeVhmRDN5Y3pGVTN0cE1DaC8zM2dtZncyRzhqNy9HMHZhQk5ZNTlGZjhOZkE5eUFTbS8xYW1CNFN3Y01qV1VLTFh4YUdvUWNlYXBSQXBjZ3J1ME5aZWtIZ1drQ1h4MzgvTDFDL0daQTBUdnhzbFJiaVd2NHUzZDBzcXRzYU5jUDNXTlQzVjNLT1pSS2hSK2hKMnYwZGZqUEIya2NaeG1VWVFJREZ2MjhWVURFT2ZnMkhlQ044UEkzV1hJWkhJNUg5ZmxzZmJuYTRXT1J5TkJvUmNIQlZuL2wzODZGYnVVcmt4Y0VvbE9SbzZaOGM2bnp4MWNHYnZ6UkhEQ0ZrY3pGcnRuVnhMa3VlRHlKb0krc3BUellOVGdoSjhUSXM1bThQdUtjRjd4RS9sTVgvODgzQXhkNk1kRWNna2FOaW04UHNsZEdJQUozR1BsMGVmYXlrcnI4L2JMZ2Mvb1dHdUg1dXhhMnNSZzBxV1llalZZV2dKQXJKcVFMbDRnOVpnYXNwYWZwMGxHNTNPUXpxUjBXaTcxblRoaS9yV3RZU1FqZFo3OXFRazcwTGJ6RkJXNEVlT3JvYUJDbWxSKzVzSk45S00vUmorR2F6TkNvbEI0dG03eU0zZnVjTFRjaEkvQTVCZDJHK0pZNTNZbURTQlFWeUZHa0paTG5VdE9NWndHSkc2bG41MFJXbjNEalNUdVhUSnRkYTZqcm9hb2RtSXYzMGRxV0VuR01yWjkrVzNveXRHblhHOGYvSlRhWWZTM2dxSndpSEFmbnk0UGpwaUQvdkJuYk14OGY3THhxSVJCYkc1SDNmMW5ac0tBRlgwYkFPSHpJSWZ6NC80M1k0dHNoWm9RNm5yWW1FOTZuSkgybW5iTGp3bVVLQ1A0VnhUZVpnQmdSN1NzaUg3am1Jc25iTURJZ0VENzJobW1Qb2NRaUY2Mzh4dUN2aWlGdm53ZXlpSFhrMTE1b1JxSTJVVUpKNGx4WFRrSGtiWS9iaDNvTjhYb2RnNElURktnaHl5Zk41UldnakJpWVVkM3Nza0hERXpTbmQ5OVR1bm9wTGs0L0JEOHdTdGhoc1F6NW4xVkJyRHYycnZBK0hveDBCUEZxTnN1L0NHUnNjZlRyNk8wOTdHczZkRmZDRHFSMlFKQW9xanp2dXNCL1JLZmh3dEE5czQrcHZKMFZWTjBiVk8ySmR2eGhhbG8xS3hqekpUZDlZTGZYVjlBSHVMZ2NvS1lnOWtUVmZneSszSmdjSmtYOXVWYXVTTE9LUk5PNE9FZUI5RDRDcWZiTDdoejF5TUgzVXBWY29ScEtOQXlwTElsM2xxcjh1MzN6MzdLazNZRGkzbERKK3A5OUhGQmtjdVJtamM4akRFSGtldlRHRzhnK0RJeDByY2VjRE9JWGM2RnlZajFUZzZYU29CY2J1Y1EreS9MNVhPSmdJRGUwNDRTUEN0bGtnelNvWkdrTGt3UW1xbjFhZ1pBbDhzcmNrOUQ2Q003RyttajJqZnBFRkxxbFc0bnptamVqc2ZvV1ZEL0IyTm94NVhOc0wrRW5YMVhhRDIwaWJ5ZDFkbzJPQSs1L3gxWmhjVWRrUmFOai9EbWV5RGN4SG5WWlZuMEZJT2lRUlZML1BBQjYwYmxLT2EwNjlkeElXdm41RXo0TWZMeWY4THlybjY5M2RCNjdQbUtCMGF5aGJkSTEwUTJOcStxZHpFUnhpUE9YdWpvd0hRNmhMWFg4ZnB0NFVQRk8vUkV4MVpKdU1SK1huenJiRVVBODVyUUVhSGpNTmMyZ0dqWXlMdDVOaUkzdnVTNUZqQ3Zxa1VZaHNxK0UrMmUvSTljUDlhNTdrekQ0TjRjaUNHS1g3SFViekEvdnlyclVVN3FZd08yWmYxOW44WURjMFVQVGY1dTZhdG1IYnlReTNLcnFWY3VFbDVzL2I3UWNyU0RIM1IvRjdiZnJ0S1hYMk9jTnhJcGNGM2Z2cWN6R056NzFwSzVzNGt1T1o0S1d1RTN0c05BK3Zjb1MzdWVpbGtra2YvTnRtQ1FoSlNMK0tjbHRUdkpvVmM4ams1elRPRytCbTUrSW5TNWRINGJ6TnBJTnZGZkgrUWNmUmNuNHlaV3ZyN1lUT0l3QWVmMHcrczR1eU95cFMweFRXVDBTQ2lNRTFsNVlqbWlWSnBKMmk0cnFlN1d4TElDYzdkblRqYWU3WWhmVi9LWHgxcnZuQ3NjOWV4OGZlYUdaSDhOTEtScWdtZWRlNk1yU2daRFNEZVd5QTFXdm94akZ0VW5ua05LS29PbzZHVDFleGZVWC8rZDhsdEVCLytDV3JpblN0S1J6ODJWVHE2MFR3MnRvSUVkYlhvR256RFpUOWo3VktiVU9RQkpaMUtLRi9MTldIdDlwcVNla2d4UGdLeUZZdUZBeEkzY3VTa0VyNUc1QXY3ZjlrejZWOUIxNWdqOFJEaHZQTGVjY2VHY0x5RFk0Y2F2ZGJpSmhYajc2ZlJvTkR3TnVPcFBTRVl5Z0xBdThUZWlSc3g0L3p3R1dpa3VaSGpIZHJrdFMxR0dmZGFOWXBHYTR6MVVMNTdLSVhZV01CUWl4eUxTTWNSdTV1eVdpaU1OTDRYK1JzSDlZY1IxYW96Z0kyeVBvVEN1YTRXV2tQWDFuM2d1Q3BmaTI4THpYdWRkM3JmNGJOOVRyS1B0ZFlKTFNYUWxnRDh3OUk3Q000MFhVSWJJM3p2UDcwK01xZHBrOHZRUGs2cmRkZFhrOGRSTXphUW5ib3AvY1JSYjRNMDRwRFVZSXJ4RFNuZi95M3BNRlA5YmZLZmVTZk5xRGNhUTZNYXltUFdqcHMrU3FMdW1qOFBZbVh2UVErcWl1NytnZ29LeC9iRnFOVEtzU1NnSy9kak0zVDc4aHVWNGF5TVIveU51WWQzSXBwN2R5bVZwRWRIL1VGdjFBL0V5Y3hmL0J5ZTJOOEEvSS8ram43SDlEOTVCamFpRnF6S0ErK2xGdlJWSmNYMkVLaG0yb0pXY0ZxTzJZM0lFYytoWC9Tc3lqRTlqWkdLbUo1Q3MyK1BMV1d1L1VncUJ6bjBvWWRzUlA3YWlOdzRTaGdGdHF1YUs0VGpPZ3JGTHU1NzlKQno4ZkplMnZwSG8vejVoYXYyVm9FbGNOVG1EZSs1L1RuYUNNWjZoZG9HY3QyaVBnTnl6MFM2WVBtY2xPd3RiVW5ydXBwbmJXaGR5OVNyMzVLeDJmbWxQVCtVNnE5aEhlZXFQQlg3TEtIM0hFNCswSWZrdEFsRHpuNlg4dGF4RzlBa3hPWU9hQktXT001amtvcEFOWmtTNmI2ZTZOcGE2bGxHMUpUK3NGSWFzOGl6SWI5dlQzOUk1YmM1T0NxcnM0ejdkR1JtczE3TUl2M0hHNlVZSGk5bDI3T05MVDQvNmlHVUViNE8xR2pKZDBvaDZwZjJEbDlUQk9ydHhsVGVIK0hBcEE5cmE2STdFNFNjUHRyS3h3aEFmcVp5OVArUDNPekQ1R2JmTFdsVmtUY1MyZVdYTGQ3UGVFODBIdkdlZDZQRVNYbHA3L0FZcE1YWUVvZVR1SktmMFhyQ2JSdllPcGEwUmhXamVOVzFuRTdOOHp3ZnFIMnZLbWlsanJjbEhldlBrdHJhN1VkYkVSM3J2SE12c1hVM2FLZnhkN3YyZE9IYVllaDBqZjM3akkxTU9RdFg3UEUxUzlxak52Zm8ybm9QTlFIQlBnbERQdzN4KzR6SGNhblh2SU5Zc2ZSN3FMdnQvbUlReThWN3QvUDZBVTdKZ3lqWnY3MGcyRzUydjk2UHkvZlQvM0JBWlFHQ3RKUzFxL1lTZjZoRlFSeEZRWGVTdk1jS0RxYlN3T29rbnZYdEZRcHVjQS95eG85N2d2K3lYVnorVFQ2SGs5OHJmWGFsQUdoT0xXT05SR21LTjZGbm1iVEFJWU16bkZIUXBaVmZWNUJkMVRpaUNEdCtkK2Zhd1FUL0hmM01DUTNOMUxGT1gwZkQ0dm9PdWY2SlhaK0JFNEFidUd2dUhYdFUrZmY0MnI2b0grR0FHSENjRTRCUExwcDE5QmtQSC9rNUFIdWRUc1hlUHJBRWJyTjJGdDVHeDg4U0FwaWhMNEh4ajJPeTlnVmdrSUlMQnhjL2J3NnlaTVVCTWxjNy9RRGVuRjc4L0liRCtuQy92RVlQeFlZelBud1RCMmNILy9uRGQ4a3VwM1hJTmpjQWx1ajNNOUJsc0ZKQ05KUzN6dHVBYmVJUFlFbWNYS0MxTXAyWlRqYW5nTC9TQWRZQU1IYmJ0dnlGWSt1Lzhua1huTWpFU29mb3IzeGIrR1ErT0tSSnp0RVhRZmY1NUZxVFcvcnFCT1FGOXZYRVptdGhGdFd4amFPL2xMdCtIQUdJNDJPamlOZmxrRmJ1N0VRTDZEblBMZ3VBODNzUGhzRVJpalliOG5zbm40dkhCeXJoUy9xZ2JWT1pzTW1sZ2tFVGtOUjFiaWtad0s5RnM0Z2ttc1V6NUtCbERrdzU0TFgxZU4wcXBrM0Zac1VyWjJnNWNGNkczdzlTZ1ZzbHdUOExDSThVQjY2azltWVRua1phQ0FmZ2R0QW5YQ2QrRE1FeGFTclNkM0tkTTB5UlJrTXRvdHp0QXRwb2tTUDJOaWlPdnZKNlAzOUZNSjZmYXhoZTBaMm9LWHplS3JZMkJmeVcrQ1R6SklPdGQ4a09DbzArUlZQbUFoVEdtUFlpczV1ODRNOERRRytBWjk4Z3dJQ2lEVFNkZGloMkl3SlFpYktTcHJWcUp1NVFQbm9BM0tUejhtb0UrczUrMTF3aUsrb1FtMVVFMTlacE0venFkNzZ3b3A0VHovTVpsK3M2QnJKMm9SRnoxZDdmckY3cWtucy9mbC9LMjJCb25QeHNleHlMd1M3b1M3KytEeWY0bkQ0Nll1K0FiRFB4YkVNQ085cmdwRjRUQXJXWCttbHY3ZHB1aFBxOXpMUDhnMk5yS3crYU5Ib25zTFZvTENvbmJ5WmdleE1Kb0xhWCtLbDBjUHM2bkNOK0trQVJzVDBJV0lnQ1Zia3hyMW1yNzU4UGZOUVY2Tmc1UDRjR0lyTTF6cWVYdVFiQTU4TTVzVHlCVm9Beks5N3R0WGVBZlFkSndCZ29WSXVRMVJNSlB4SEVHdGxJUFVmdU5TQmhnd0lhUFU4YU4ydEp2TVVEZ3k1QkZ5VE9HQmU4ZkZRL1hUb0dmVGw2aDJlNTFieTdhSnpjMHBtNzBNb3F0SU5DTkxaeTNhQi9jUnBDdC9XeEdvRTlDVUNhRG52Y1RLd3ZoMk1hRlM4Yk5uOCtGZ0RMOTBTYjV0aTI4TGxIQVRNOXhvTlNpaDArMGVTbmNiVjVhcUU5UE1rL2cyTUE4Y0I0RWxsTWtuamtkOURjZFMxbHpjQ2JKRWFxNHdlczRob2xRRlhVMVc4WGVLN3VhZm9aYnBiVEw4ZGZHeHdEUUx5OWxEVUEybmR4WEcvaTg0WTBNRzgzZExDUFlHQ0ptMFdIcGp3akZPRGFraGVkQVgveklpQUZEb0hkMENiN3VScmMyQXI0bXZObTN6T0RYZkRWMnpCQUUwNVdjL0Y3OHZxOEk2RDRQZU9zQnY3eXZud0liTDJEZlVtZzZ0dEd3RlRDQ3hMaHZ3ZS9TczRvc1ZZUGpUUjJPamcvdzc3UlhvYVpwdzVTL2MzNWluMlBTN1RJL2t0ZkdiM1h0Mi9yeHJQdERYa3EvTmlNNzlGeW1NZG1URUJVdlpYM3RqMk91MXJraWhFK1I2VnhGL0t6STdVcnZMYTdRQTJQZ1QzRloxWEhzUnFCVVBIK1p1OThUL1dyRW42SWFLU2VkeWpldy9sV2dNNWxPaURrUmczbTZRK09IWEpnL3RGSmYxbThQaHg4V2pwcm5yWkkxSGMvNlhPODRyVVREdS8yVUE5ZTArbWorYWhiQUhudjAwWWQ5ZVZyb0R2OGp2ZDhZNTM2NnhMd21nMHZGSUM4YUlQaUhtMjBYSHZmdVo3OFB1ZjhKYUR1TlJRbFk2RVl4bXZFVVZPQUFodG9TNWNiWEcranA3YnZ2ZHprNmdXbC84K2tuNitwRUx3dTEvL1FucmNQQkRJMzVva0JyU1ozOFFoK2hmc0t4bVZ3Uks3bC9aVUhqTk1oU3E0aGx6ZkppQjlLcVIrb1dVTUdSTkJTaFJTSk4xcmtMcUdobHdaREhacFZyMzEvZy9jcXRqMHQ5WGVqNGZuYnFCOXVIWHV5cGVDRWZIKzkxdHRickMxbCtsM0Y4NHplT292UmNyVFRUdFdhTHp3SXd3ZmZLd2lnd1FGRGQ0eTNjNDc5SVBPWi8wVzU5dGVGVmd0K1BqTjBmOXZhWFB5OXBUSDczT3JMZFFLNXZhcnMwR2F5MWRMZ0dYL3VnYytOZlE1N1ptNklCd0Rja1dQVjZYVFN4a0xmRCttN1RWM0xBZkMzdnpFeUU0WTNGaHROWkhibWIxNW44cmVmL2VlTHZ6ZVh6RGUvRHZVSXFVNkM3M3NjbjBPL2EyZ3crREhveFhqOXlEVXUxOFgvV3IwdXBMNEdkZjExdVBPN3h0SGZSQlBQRW5adEI3am1PTyswb2M0MXd2RTE2bXJTRytIWnZhVXRWWHczZ01scmhtUG9nQ0hzMGFGMlJPcDU2Vmo2cjNILytUenBBeGR5MFRodXlHSHBXVkpua2xWcWdlTXpmWWRzOC9COStTeE1xbXk5cEVjK2VveW0yVkE3Qm5XY0tFMkhpUG02WWR3VEdOQ2ZESEJDMDVycGN4OHBnT0NFUkNNaklGUjlTODlpV2l0NFdwaEZUWGdYOUU4RXhHRHJSMFNHZFZsZXN2QkVNL0tIRk1CT24yY01JRlFwQ2xKMlBiemZEcEhmWEU4TmhvbHBua2E0OWZ1azJVZjVUeWtRbTJpRUFCODdqdVU0VFNSazlkYnVUSDdEL2gyNElmTzRBZW9DSjVLUDBMd3Z0KzJuL1dpb0g4blBlbnVrYXFFajdtdnM5aHc1dGt0SkJrcDhNQS9VZjRQaGc2d0psMVBUV3VXSG9XeExYN20yVG5WWGdpMmlBK0dCVFFiTGM5dFliY2s3R09vNHA0emN2b0RYWFBCRk14MzFROG83UzV2di9mVSt0ejJJNnhlY0hqZmU0MlpHQitsQ3RJbU9LSjdqOTRSekJYaFhqWVliUldHSDR5YTNmOExmZTBKcVR3SkNoYmkzZHdGb2I1QjY2Qko0NzFkTmNxeG1ldC9RdTNyenJDQnhMVU5EaXdZRFd2U1ptd3lIellmbUVxblZmRmozNUhCc2FQKzMyaEw3RHFyVlQrdDBKMTg5N3h5UnhIUmFkN0pBM1NBWnFmcmVzeGhmNjVRTlVxMmhObXNiRXNuNzNSMzBoWW0reHM1ZnloMDZLQUdBVWtkY0xQQTV4UE5XTVgrUmE4NXQxazN5a3dTbDFKWUI1TEVMM2RuVHdvUStqM0gwUkRPaEE1dGZIV3UrQVU1WnFKMERYeHVBOWtlcWNYd3dOOXRsM25rVHlQUHBRZHYydkpYTlFMVC9ZZDY0dk9kL0h5ZmZrSDZXNmdya0FFMndFMnpIaEtSSlp1Y3JHZXFoZksvTjYwR2tqazNPRXkwcGhoRE5qQUZkNXNTbkphTUJESXdBS2NzckFLU01sUWVrT2tyU2pHL1ZpTjZIRFhoN0crcnYzUUIxaW8zODl4M0R1ZTE1ZnZHOTBXZFpQbGNQdWQzRllmdEpyY0RpUG8rdU9yL0hSblVrR2dSa09ZZ3lKRUxmTjYrampOVHd5TFRTU1QrOTEwVkxlZWxhWWVWUUFmZDh6TjlsK0x3YlcxRkN6MjBXWDlIY2VrRDRqL3Z5TWRlbVZIdHBvQ3A3NHUrMW5TdEdTUVAvR0tHTmVmamU1RXpsbnJmUnVTcUdvUitiRDYrTklqRmFPeDA5WkhuTDd6eGYzenJSWU1wL1Z5cDNBbHRMUmlyUkN5cmkrQ0FiRFlEQVN6UDZvRGVlQURHUUdtVisxNHo4NWRQQ29JTnVwSStvUmE0YXBmQTNpam1iWWY4S1FIUmplL1hheEs1b3ZYWFF4STdNK2JvZ054aXBVaGhBM1p2cHZlb1VIeEV3RzZWNGl2bGZ3bGRkMU42aEQyaWJoM0JzYjAvanQzVUNOYm5WZHZjajdhSHBUUEJZbjNBYzlmNi9hWDkvL0w3NkZ2K1lDY0hyY3ZwYk9GbkxnRituODVmVUxpYnJtUG1Dc2NYbnFpc3U3dkYzdFRrd0lVS1RRNytyenoyY2wxckJGcCt0UURpSDg3WE51aUNyQWl3TjdJT1E2aEJ6dHNqNGp2V3RTL1lhNUtZWHNXc3lHdEFjTFpXelFJMzJDQWdGOUIzUng0RjhhdU9DNzIzRy84N2kxbUM0WmtPaDJBZTM0Q3V1MTBSa2RXZS9xM2RSVjF2ZjViTVU3dk9wdktmUHVHYWFUa1h0Z1dyZWdUL1JzMERzcFUxMElVZFUvOU1wY2dyMlBnaStGUDllUE85UjE4ZSthdW5IdlM2THkzd3gycUFsems5UEM3OXJycnpuSnI1QnlVYURZTmVFMEtiVkFBWFJsSXI4emVSMzJudkVZWUJXdWI4dkFPdUY3eDdLUjNkSTlPNTVER2lSOStDelE1bk9aaFM4Ykk4SWh1L0RHUUIrR21wSmhmNmhKc0VlYjBLaTBXZUVvU1N1b0RIMHlyR2U4RHNQUGF0RGVuYnhuTllkc0QyTkhud2VmT3pKdXhZTXFrWklKU1NWdnRyak5CeXVyQy8wRmRyRUlybk8zZkVtNXVBVEpGalhOSG1iZnVibVFDKzlUakY0WkdUWGJHdmMvSHN1Y2xzbmE3WnVEOGJrUElod0NqRGRvakZ4TEMxQ3c2WWFHL2RxSkQ0aWY2L1NFK3F0MzFSbDZWcm43TW8rS09xc25GMk0yOXlyVXZUNVBSdkhrQW8rTXlsMnlEeGM3ckdXTmxWZXcrWHpXVy8rK1JiYUVwLzZ6Q2NHcmFzSFowcnZwR3lUQkFNWTl6cU56a0t1ditlcFNzWjZWTGJRNC9SS3pKOTJ1b1loN0ZkK2tHWWpIOTNCT1hSaWMrK242OGI3VGxzNitOeis2czZ1WG1meFkvbDhxdStmbHV0UzFUMmcvMmhkNmhSWUdvNDFnZkQ1enZoTGNPTHp6aEhrTUZERGpHZ3JZeHY0Vm9wL0NQNWVpanpiMk9LejNLVVk4YVo1anplY0xQQTd3SEVXL2h5YVBTMU0xaHV3T3JSdlI4NkJHN21jUEI4MHFzSG1OZFcvUkIzMUFwY3hGazdKRCtFZ2o4MGR6ZnVpbnovWHo3L0dwbkF0NXp2WXMrM3VOZjNXQUtmeFA3citTbXFpZDlrMzZabVVOTFpvYndmN01sWjdIVi8wL3dLMTk4dTFualora3pNUStzMXpGbS91Q2JsbHNQVXNmVHRTQjRRRWFrbHd4VDdSYi90VE8vMnIxVTVKUDFJajgxNWhkaGRPRWZ2TGRVUm0wWVlUUHQrQkdwaWZ5amdlT2dZcGkxR0lyM1ZtWEYyMFVZNXBpaTZRQWpoYzM3V1hmdlRsUXVpUmVaQUl6ZGhaTWZrTDFzSVdSN3YvOUk4THpCcnhmeWJ2SzllSjNaV2VLWGJ0MXpqN3R2NS8yMmFoTmpKeUxXWHQycU43NmdLbUw1cnBURFZESUZaU2xiMHZmbHM0b3BMNmNaUmp5SW4vQ3FpbTFIeC9UVlRoUmw2U1hQWnRHZW1MdzBqY0FUOHlYY3hqODRDNlJqUTJTWDQrR25COVhmcTNqZXhLTkR0QTZsQy9mMHVrSUsvS3dYbFhPb2N5VGxJSTNyUEJYbDlwdlo4S3pMRjAzSmtBYS9ZNmV5eCt0Z1ZKNmdHSlJ2UVFjdFJyNTdQdGhraU4xbld6STljeGMvUmN0YUVtdW5SbkpKL0Fmb29TSUNab3VLYi81L0FpalhBTmNocFk1K2o3OG5uTDV4THNPcTh6RHZNWXMxcnFjKy9IN0hsRCs1NmIxeG44di9SNWVzKzdldHR5WXFvUHovQ1l0RS9iSktlNFdDZFZ5Znh1Y1BSamdwOGl1R1dHYzRBZTNtSldZS1dhWVFucDh4RGNFbmx1N2hvYmlwbms4YVI4SGZVQ1U4blZaRnRnSnRtN0dGL21KU25wUDlQNlpXSHJzeExXU3ZQRkhwRHVOOFdNMHVlQS9UQjY2ZlJHL2FDNFJwOFFlNDFtSlF4dDZJaDY1SGZwODVienpkTFoyU0JIL1Bhekw1ZlcwN1hNMUUvWHU3cjl5K1hiUjg4eVZsTlJvVml4QThNQXdMc3gxVEJGWFhQamNiaHFHaytRWjI3Y3UyUjdoKzBQWW1NLzNqb0xyVk5jUTBzSnhyU1VoOGU5bmF2cUw0NTEzanV4c3ZMbzJ0V2ZOYVcxTGZWUlhtZnJGbmpzY2x3MjdoUGNCRHV6eGdVMmcvcVk0dHpJN2F6K1hmNjc3UkRpdlprbDBmMEI5WS9hODRUM1czQW1yOFBJc1l6SVg1TDZDZjk3bHRjUTNIREpUdlA4dU9vOTVQTmhiWEcreFZ6WkFUQ2JWL2dFSExGMzhJZG1Uc0JDQkJlMFRwTlpDc3BEMEdVRVR6UytrRURZQnNmQVEyenJFc3hITzVZa0JXcUkvOTJJTExxK0Q1TnJKYmNtaTZhZkk1cmlWQWdCaVU4SFh6UlhmbXgyY2dMc0RIcm1RRGlheno3MHE4bWJQM2ZlazVseWYrTkdZOXRNUEZFNkJ1TFRnUkVaZjErQ1Jub0ZtUlM5N3c3TWlMZGJGNlgwV2JvMkYwVGdpaDQ1WFMwSy9uLzIzcTFMVVNYN0YvMHUvYnIzMkEyWVZwZjdyYkFFSlUxWGlTbVhlRG1EZ0Z4aUNtcVhWenpqZlBjellzWUZVRk1DVXRlcTduODk5Qmk5S3IwQkVUUG01WGRodmNleDF0bWhORm0rdXNZaHJNUlVYSEI4V1cvSldkQzVWU2VER0hJVFB5MVhDelhDWXZEclYwZjd5TFBlcVNDVXNRZ3pzYzc0N0JZRWpFQUVsV0dPcDN6ZGtEWGZHKzF4aXRaSVVlT3d5L0NHWXUxd2ZxSEZ1TS9Pb3FqL01tVGFOOFBYSThQblBtMmZWdDFVd2wrZDdQRU45SVhOczg4RWZRYjZ1VC95ei8wWDRNc21BajlPdFMxY3BGSXRrUUp2TDNWZy8xS3h6OHI1Y3oxRGs0L010dXFzVi82OHBybnhGaE0xaFA4bTYwNllhSms5SWFJL1picEhrck1ndGhha1pudXllQ2VHWWFKclIzSSs4QjFyN1RSd285RjFJYlU3NEU2a0RXWXVlN0F2aDE4R3k1b0xDSDZYdXBZcnd0NDZtK0VkWnBGSjZoSXJwbWFIdlJsMmsxTklkWFZ5SWUvV0FHTENzSTZudkN5dUEzQ2xSb1kwUjVFU3pmNFVyNVBFUWpzTzB5aUpET0R6Y3BPSkJXN1pTbEV6QnZycDVvemkvSUYvZFNnSWlrWW5wZzhHZWlUd0dkN29SREgyWTY1ckUxUCtocjBDckliWkUvVjVnYjlWSVpKZVhGdFdRazMxOURoY2pqaVBKQzZjWXd1c2pWUk1jbElwazZQek5kNDd2THcvQnUvRjcrbEVjOW9OY1E1eXVKTHVOeEVESjNDR0NlN3VUK1F0cUw0VXhQcERyZzIwVEdMc0htYitjbEhnZy9DekRjUmoyYmtXNzBIWGFFTE5Na0FmYXNKTjJzalp1SDU5Vlo3eTlWTXdicE9Nd3lwT2o2Um1uRG5GL1VBeGp6Y0VpVDhwUU43a21jcUppL080RGpvMUZiOTl5M3ArY29Md01semRjbTgxRzczNnozZnBxMzRTVy9nWG1ZNmNtS2k0dEg3TnJmaVo1NERNNjcrVUZ5YTdvcTdQY0ZuT3RWa2NwUG8yWUg3UjNyeE5LRmFPNlVjSlRVQm1jSFNSUjM1Y0U5ek9MNFhPWXRhYXo1NUZiN0NGZ2J0dnRmbk1wUEQ5MHd0Tk9zMEFIQ1hGalRNUjMzUXNQTmtabnk1R1N4QkhWc01iSm91eU9VVnBackc4Y28zT1pwdmppRGFMWDFnZ2xmTXFhZjBOWE1MT2lXbUpKQ1V0aGI2end5YmdVamNGWFJ3ZSs1NWwrN1F3MytodGs3QS9Yck5lNnVXL1gzTGUyZTljQUs2ajFMZk5mL1A2dkZjbmZPUWxOUHVtZkMycVhEY3lONTBJVStjVXVjZWM1eW5XN2VVNVhzM0gxQmVCaTFKNW94cDdqVktmYW1uMWVYMlJtMTZ6L2R2Q0xXZURhSytkYVZJQ2QwME53YkQ3eGg0RnpEM1RVM1R2S0tyZlk3K1IvZjY4TmlycGlqRkIzaHNtMUhVeGk2Ynh6cDdwYzMyOUhwU08zWkdTNjRwRTFMeEpvNXFKQWZTWW5GMk8weFI5bVlydmNuYVJxM3lwUG1NWnRubGNlV2F6NTFxRmlWVkVITHlqOEg5NjJ5anJobG1CaEZHV3I4VXhUcU5rMk5WUHVHVlJqdmh5d2ZoQTFYbnpHUGo5eDRRWnJQSGVCNGtsTTV4MmRwVzhYZW1aOTRmWEIrdm9US05xaDJEKy9wWHhscW5RdTh4c3NqYUcwMnduMGFtNVNTdnl3bnl2bGpSZXVRQy9jV0s1Tk9YcmRPT3Q3NDEra3ZoYkExdHBzYk5qTC9EOVpwS1dqWlI0WDBqZFJ6ZjB4dTZCdDhYYWNkSFlkTFRYNGIrVmM5WUZkNXdicjVPMVI0MEpxSGJpczZuR29iWk5VSGV4azhiMkN0MkJ6amJ3YUMwc0RDRFllbUlHZ3d0a1B2WitoZEo5Z0kvTVlVak5uVndZWndHM2d0Yk5WS051bVJ0d0Q1ZWdiWm5ybHFST0ZxcmJGbTVaUDVGblJjTTAyWktjNW1IWFhhT21vcnBHMEorNHE0RnFYWHpKUFRCM1VzWmg5emNDcTNNZWlSaFMzNHdtMzBzK09lT1haMlp1aGZ3S2tYeVk2cFdDSVJYSkFhcDd6TWMxK1czY01ERHcxa1hEYThnRHE5WXJxV3V3YXloVUIyWjhlcEUwWXduY3RvTGNLUGtZbnlOdEloTDdMYnZLZkt5aWgxQmxVaXlKZTMrOGtlUlA1T21LZkc0TzlRcXBXMCtSUnZXMXFaWTkyV2Yya0h3V3E1bWhUaXJtTTB6M2h1a1V6bTdrMVliaWsvWG9XVGYwWit1YlIwTDkxaFA1RWVYdEdybzd6b0NQTGVaT29vL0E4N05KZmliZk5IeGt1ajdZZE5KYitiRzhmbzNPTVJ1MTg4NGNHOG5PSWhJVE03MFZtRi9wdmpmSFZGTi9MdXE5TFc1UkxTQ21lVnc5azNkOXFoMmlHYWNpZjJzNDEvVXpEU09oUzRTWnVTRk80eVJNRThGSmxEVmNram03YnVza2YwSXYrVUxQK2VtZTVtS2loaDE3bGVaWktXNVpXOThiZnhuUW1tZ2JtVW1sSVhvdDgweTNmZE5jOWxPejMxNnlZK2FHMEZjUlBZZEMvNDc5blJscnc5bXg4YUVIWnllaGVkeS93U3dYZWhKVWY0NWhLZG5NdURpRDRHYUdCUjByWm1iRk5SNzRuUDJiREZiR1VEaVd6M2VmWnNnMU1rejJjVkd6aldvNlZlYWpBZU9iMzF0UFFaNm5RTSt3UCs2NDk2VG1tZlZ5cHdTNTltbnMydnVtaG9FeWM3algxRWxRZjZRanMzTmczSFdvYjhJbHFmLzRPb0d6Z3EzSmlPVHMrM0FKcGxSZ1lrWFhBT2o3a2Y4KzA4aUdjeFAwWjNEcXRJUm1UZCtPQXpCL0pHc1ROTk40UDdvVm1JNEVYdDA0QlZDclFuOW1nVnU2RkFhNG5vRWRZRC9yRy9vQkY2M1FVMnpaK3pBMWxzSXczK3pOcGdiNnp1cU1KR3hWODVZZVlEWmI5dHE1a3NlUjJBQjR0dDR0VFNLRjFnMDNqV2h2ejVQazZpSzVldWd6ZFZBQjF5cXJ3ejdpL1hVYVgzdlE4eUhmaWRQcFptREdLbmFOM2RBRDArN1lUNC9Kb0Q5U3Nhdkc0WEt4YXpvcklIV1F2MlFhaHIwb0lmVXh4VzdMZXlTOGFoWXpHTFA3eUczRGpPVk1ZM2xaL25kUnk0Z1pEY3NUbjI5cVZBbmpacjBGUGpNdEM3VDNxTGJlUjV6ODRqbWY3S0lQZFVua2RETkRNNDVEYlNwOWI2YjA5WkFQVGMxampGTVI1OGJZTkhaMmFxd3g3VG51bVBkS3laY0lNQWhhWnh1YXh5UXlwNTk1emdmeWZkSTFpcUZ2cU9hbTZPbkJmN082dHVnTlVPeHpheVJXUVo3S2F0K1BZOHRJRFVudW5JSi9BK0F4OHpVaC9BaG9YZlJaendBNDkycDZCbFRtWURvOTV3bzlQTjYzeTNQZFMwd2JQVnVLWGhiRmUwcjJDN3ZQVUErTTl0alRWYXBqQXZWZWlkY0NNMHp3UjdMWHVLdXZxM0l2N0JxS3I4VUZiNGYyRHJlNEo5Umg1cWZPdSsrQjNsdlJoeXVtYzc3Y1MyOWcybnRFKytKS2NTNERmVXpOMlZIY1VWS2hLeUdmMS9QZWZrV2RkMW1MOFBlVmRDRHROVXBSRXFZT000d3VlaE1WOHVKOFZuWlBIVlhvc1RhWkVaQzZDbmpWcFhrZTFJZkMrSFBZMWFtV3JtbWNCdjB0NUtWRDVpWDNwd3pPaHZvVzhKak5uOHRzc0FCYzRwN1duUkxhSjNjM3JpM3VZenRCM3h2d2VIdDA3K1V6YXJoR2lsOHd5VG8vZ0tZUzhxd040ME9XWjZWeTJqMDVscHpGTWhKejgveTBvLzBGMmpFLzJIcVlJTmRuV2d6VUJEckhsQ1pYdE5RS1hvMlR4K25CU1BXRlA2K0RJbVV5L2huc1d3MnZna0x1dXBYVU81VEVUVFhVL3ZpYk9QaHI3QnBMT1l6MStacit0cHk0YWd6bXh5YjBTRS9DQUpuNUZhSDg4emNEazJyeWtoenhUWU43dnBHYTUwRjhPOHlLczZKaGwvSUlobDFkd1MyRjZwZDRMK1dZQ1BYR2NUSDQ0OWxjelBVZDhzTDVjQjdXdjYrZjVWSXdQQkxXeUJtWE5JdVRzaHFRYm1jUlFQdytQNU9jcDhBYktZeFBjd3R2SWpBbXc3bHU4ZDVtYUhaSUhTN21keUsvZ09mYW05bHNUa3J4c0tEcnNBa3pmUjk1VWhoWHF1RSswWit4TnBpRlM5QlRqcEZtckdVMHNLUjdUVmZQSDNXUHpDUU5YR2Z4bXNmaEU4V0RYTGxuWGRFajJVZnVVVmJQcTN4ZjVmUkY2dkVmYW1FNTdvUDlwZjFPbGlzVWM3aysxeW5vcEIvTjM5aDY0MWdLME5jUGwxU3ZYY3lORDNVMHJ1Zzh1V0RpdlFOdjU2d05IcUsrbTVBYzR1UUNQM2ViaElteUN5QjJUZjhsTkxwQnN5Yko4djdxMDh4bStyWEZ1UW55RmpSWEVmaE0yZ043ODE3azUvOTFjb25QNjNqVjFERzRzNTVCQTQ3T1o2NVhubmZ5cVZ4R2VrNTl1MGZEZlFyeWVoVXZuYTBQbXZGa1hZbjl4ZnFLUm9icTdFL3Fhd0d6Q09aM0lYd1V5anlMWXh5MnhqTmFGeStvcVQ0NzM2U2ZGOFJpNEhlUStqVVptTWFjemRaWHlGVnE3STA2WGkxTjUrV05zU0F5L2RBYXMvS0dlUHUvVlo5RXpBcWJhSk5NK0x6NUxHY1U5VEx0OXpNTTYrUXdDMmgvS3huMFI3SzVOL1FXS2JaTkZqOTFlVzlDc2k3QWEzdTZqZHoyVDV4MlduaXVpak4yMExlejZPYnZrYThCR3ZsblFpK3cvWjE1RnVhWXRkU0JmaEk3WDdQYmVOWjY5V0twTnlXbFdmdEpEY3Y2ZkwxNmRaZHBIRUpEZUtuZGZWNTUvc3p1Ly9uSkVua2pwUkcrbGIyWG5RVXIvM1dnanQ1L0FuY2o1MWh6ajFiaG03Z01NMzMrQnYyanAzdDdUVXIyQnhyeHA1S3daVCswOXBweTNYQ0tmejN4bkpUdDdkekhobnh1cVI4TnZXVTJ3NmRhNUl3WGNLQTlXK2ovUVErcjJMK2l2SnFjRnduKzVuUG84ek90TzBNcWx3bUFMOGxpY24rMHhxbU1abXNUTExPOVJwcHppbVQ3VEUzeXY3NlZvUGRIZm42TldOR3doeVdyR2NYeml6QjFVbm45ZDduY0FqUkNVd084OFJ0cjVySDNGK2FOR2ZKR0t1NVRMajJwdVFJWEZmdXlOWHgzcjJPb0k3Zk4rc1E5cXVOUzhCMlAraGI0UG9abVp4TzRvemJaTytRMzFOQWpsemhQRzh3Zk9OYy9KWG52S0VITnNkaUcrSXh1RWVNaHNQZ0hyQjNYZmdzOERsTFFtc21nTHlhZFh3dFA2bHpEZ3M3SHpPTSsxNElUM0RLRjZyNERQMFJEbmtYN1gxSjg2V2JjZHZBMWI0MVVLZDI4ajdDVTN1Z1V1ZHhIRU83Ymo5QjBkcFBwZUJhSXYxSHVXS0E1YmJoVytWcWM4dFpsNWczTmUrQTVKN0F4RDBKb05jMlFGNVB6WmcxK25WcmNQdCtyQmYvRTVzKzRUZ3cyMVNReTQvMG45c2tJZWZZS2EyTSt4MmM2bmR2a2pkUWIvSmxTN0N3NTV6VGt0bU81Yy9HQ0V5TzA4cGhtRGMrajZBeWZ4c0IxbFMva0o5Y0RYM09OOXdTTjU2VTk4Uk41QzVJTFFzNVdtRjN4R0xPUjl0Qm1zWlhtRWdnMEpjRm5vdWozWndvZGFkaUwwMTQwWnA0UHM4bjBvZmN1WDlQTjE1dWI3NHV6dUV6T0tYNXZHU2FiNVlSN2JDYnZOWHAxNURPaDN3LzVuUERoWkpnQ0hyY25qNHU5ZGZPV3d0cS9ONi9tRkpuR1JxWUhlRmxUanhUZlBmS2NoZFQzK2Q0bHVhV1drTFZEY3dmZ2FFSGNtNk9KVG5ML0xIRGxQRDRvTjc0Mzh6WGpQWUI2SVk4TGdERWhhMXNtSnRUMjlYbFFyU3VkWDFJOUQ5K3oxcUhXMmQzYjQzZ01tQ3dqQTAvaXVmZ3VnYTBKYzZ3WHkrVktHS2NGOHZRTmJzRSs1YjZ6aFY0cCtUZFNnMFdyQU5aSVQyQmdhRDdBYXVWK0ZETS95UDNBdEtybWdrSzdETGdGQW1kVTlGbUdtTEhEcmZHTXpSNkY5dzI1QnV5Q2pza2Q4VEJsTEU3RDNrS0tVaWREYnZzZE1FbDhGcW5CL0lmN3NUSnZvTTRweDgyQ2RyYmtuSjlpOFh5dHMwV0NVM01RZXF1UTYydGtUM2JVTU5NRlBpNHlPNGM3ZXdqY3Z2NEo0OGFtd0kvZUlaUHFQYUc1SG9QR20wZHlxZVJVemJrbzVSWTc4Q3VETlU3blcxU2ZpT0g5dWFiaEF6RWprUC9YbUxOYzVwZ1U0NVZ6VW9yOEJ6cURLL0t0d01ORWEyL2VhczAvQU4rK1JxYXppK2ljTnd1ekVqYzF4bk9HVVpqb3pCZFQzVWR1VytHYVZJK2VWeFgyOEdmbXRnUGZzN1lzYjcyby9jRHpYVXZBNXgzTnhkeFYrdGxSUFpVRmpUbHVHODVYYkpiMS9ZU3VTMzE4enh4cm5RMXlEZG4xdjY2RFZicGNkMG12a01lU2E1bGpjNXA3UXFmQWVSRjlBL2xaajhEcnBUbitzclRXdHJqbDdLS3VtdnRSUHhRTFJXc2xycm43aWJWVndNQ1hPSGVNSTErT2RYZ09zYTdPMnRvRWJqc1pkdlUxVGtlYnlMVUIzOGc4YWVVME9lNHd6Mlh6Z3MvY3B4OWN3eStQYVdlNGtSdzNzeHNZZGVvajhuMmlGMC8yTWVCeU9KZHRZTVl4MUpSMGovT1pFT0JxY1BxVllhams3Mkg5L2xVOTN0VjlubG16ZWY4bnNSUjE4WVYxZE5tYXpZMGJlNDB4SHlOejlwazFmNjcvd0w5L0dXYTVGZ1RUSHlQeFl3OTRoenJ4bFA1RzZCa0Q5d0hXL1BqaDUzSmtmdjNNZlpuaW91WlVYbmV3dk94aXJrMjFBV3JGQStQRWNxakgzb3NtK0FoWEZrOHJ6aWZKMTh0aUkvNkQ4QlJtSEllcENuT0xKclhXSk04ZjZiblR0MVRHOXdGYzJ4dlRwa0NlbGVCMHhQcTFGT3N2NWJOeldXdUNQNnl2SFZWV3l5amxHZzc2L1FJZk5aU2Y1MHJtZ1hXd1YwMHdWMmRjRks2VjRGbUpIRjY1b3pCc2kxUWZ2SzRtaUN3bnJvRUh6VXJVRVBmcDlYRHRycE50R29yL1dvOG5aSFBOUjhXT0k3UDNvV1plQUo3QW5GUFVsdEt6eVBudVZHZVc2bkpRSGRxM0NjV3ljcTAxMmdzYUNYMS81SVcwMXZHZ2p3WjdMakNkR1BmdDFkdk5IRXV5cC9CM2NFY2VxTGRlMzZkTFJsT29FYjZrUnU0bWgvRWJUdWo4UTFJclF5STMrK3UwY2VtZXMrUEFQWjVxOW1GNy9IM1VEMGEzYk9IVEl2Q3FhWjd6T1R0U3MwSWZFT2IrVkxQWjlxd010NnhUbFRkZWxDYmdkd1FhcU5saEZtbEdoa251MHVMZjZaRDZzOGhuT0lScFp4bW14amJNOUJnMDFTdDZhM0ljZ21zODRtT01GM1lDdkpUODczTjZyZTFFYUl5Q3Z3blprenpmQVk2amhOOWE4VnJJdGNkclg1dHhMeTdvQ1NQVE9TRG13elV3UVhjR1BKN0lmcWc2ZSt2V2VmSjRzNDgwT2FNa0xOWEhEQlBVWmYzUVM3elo3akV4SmxrMHZBYkw3cFowSHlqbm44OHFYYlJHM3FDQW54UGVFWFg3Tlp0QmY2Unl2aFRqTUc4TFovbHUwRlAzNUp6Q3J0R20rczAxdEFMcjR5clhPTFdUdDRaK0FSTzN2VURlclBEY3hYV1NPdkdBVzZNMTF5YWh1azBHeTZIazZyejZPVlF4ajBsMmtla3NrVmVOTTRjY3BLa1BCTlFHUlp4dWtvQldWUmtIeUdNWWFKektlakVYTVI4UGV2NjErbU1mNmdjWGMyNmV1eFRuM3ZtNm9OZ00xOXJMMXZxTmVsYi9SWnlVZXZQM2VqMHB1VHlueWF5K1hnL3FDZ1plK0lxVStrdkNDNFNldnl4K1B1WXNZVjZOelg0L3ZEZi8vVENib0w4WnRadzRUTzNNZDVQTmcvYTBncnk0NlZrK0plOHQ5UDFFL0NuT2hNbzlmT2hIMStsTDdtN3I1QlppQldDWWhZLzk3bSt2SFNyN1grUTFjQ1pXdmc3T25HK3J1KzI1R2hwcW4rNXZJUmVsNVBmVTFRaXAxRFhyNVRrLzMxTys0SitPMW9pY3IveTcyYXc5N091Yk41ZjNxMWhQbHVRbWFXZWU2L0ZaS3A1ejd2RUJlTStGdnlVazN3dVg0dzNvcGJWRXZSR0hWZk91WEpPZllqdWcvK0NzdzdtKzhEMDc1ajRYdVI5UzNuTWFtRUwvcWFLZkpObGZhSVRydWFYUmVpYzlBaE9SSEhPTjAraDBiMXlRelhFWHJaSlg0ekp5alF6MXJUaHdEMmQxSm5zZWhWcno3TG1CSHdhSjE2UXVFNzE4NWowSU1keEFhNm9iQ2x3cFdxc2FVUnltYmJqR3FwZytUUjNZeSt6M3pOK1lscytrVlBQcityUzNtRkdlR25oOVorQkJTV29zdC8yTys4NmlDa2ZXdFBhMWN5eExqbThwbkZtRGZ1SDY1NEN0YVBtZXRYdEVYUnE0VGZQU2VsZ0F5aWw0ZW94Zkh2ai9IeHBlaDlnN0w4QURLdGFvbWdNWTFxaFBlYjJnUCt5MnBmb0ROZnd1ZUo3SXZCOGw1emw5c2g4ZWREL1pXZmc1dlo3U0xKK2NPUUsveGY1TzUvZ1RnU2RjUjlUTFJyTCtnUDRaNU9HRFhtbSt2OE1NVy8xQXZZaWFzL3FtR0JUNWZ1NWZPcVA4TlRqY1VLYzBYS09mOGw2STBzNG1jdFVrVkRkSDczVWorU3hMK3NMbE9wNzVMa1phdk1mbW8yb3RleDJaeDZScHpSSjQ5b2JoTWVOQmY3UUNmK3F6MXhWMFMrQ01mMFR0VmFOVzN3N01STUxQNzVoRXFiT3BmcDNjdWh5U1hJUGNxL0YvWnQwaHBmRjlwYmVMbDdvS1d1N0ZXV05mK0RpVFBJQnArVkVkYjZzbGVyTXdFNi9pSmZoYW5HQzNOOE10YTFGVnAzNXVKa0YvM3pXOFhzajhpdGs1US9raGpLTXNQRG1yNHhiVVZOQ3ZKZmZzN243TzlDeWsvcUlOZXl1U3ZPMEJ4OHNaM0JOSnhGTjJiUkY0RGFEVUFPNHE1UHBuZnFiUGxBZXlGcDREMm1pRlhEVituaHhtaU9UaG1zMDlaTUVEdm9Cckxuc21NVzBXeWQrOThUMkw0NVkvd0lFZitGeU92SWI3VkxKL0s5YVY3RnI3THcrSzJ3L3U4WldlMTJQeVNmQWZiTnJuWTc0QVUvb1o5RnEwT01rMXMvamE2NlJVZTR6djM5RWV1NDdzZXFDYWVQZlA2VC93aEx4MnZoVFdsR1J1eFdLUDVPZUxmU2lMTDF1SHJaRnNycm9kOUoxZHFNbDVxRCt5ZndpZVhOVm5OS2xYbGYvVU01ci9ucnE5UWE3VHh6WG5mUGU0QVUyaTFFN0EyelRIQnNHWkxMUXpXRy9tNXY2UTFHWDdjTDVsV0FtYTA3cU5jVXVFcjN2ZUk2SzYvQ1Izb0ZpZTBjRjNxN25GdFhzaTBwcXVEL1gyLysvenV2NHJlNkxrZnRBK2RhMDlNazBkcW5HYzV6SU1kNXozc3Q1U0k4RkxPNHRjWlJlNFgvZWhlRTlKQjczcXZ2SFpMWGhMVTExbDhBOEI3bVhrNVRyeU45ZTNkUDFFOGtoSFFhOTE3MGRIallwek5waTF0M2ZJSGMrWVRpVDkzTWs5dGJLb1QxVVRqS3FNcjh1Z3Erdk1RNHZuRTN2d1laK0FMM1lwMXBCNGpKY0x6alZmRE4xa3gvbnp6NXo3NnFJNGNvOEt5VmxCRzJRcGV0N00xOWNuOTNGRE5WOUJrMmozNW9JSDYyekMvTElDVDhyL1BzY0dkMHVjMnd4clJ4STN5Ym5XcHJHYjZwbElZSWdUdkhTMlVsNk9CdVBHOTVLZERFK2RYZk96Uko0MGpseHJJNk9IV1ROM2VNZG1RdllxODN1eUI3NDNXalhTcTllT2ErUzJGYTVuT2pHTlUxRG9GVStWV0IrK0R0VFJYRitSN3lqNkc0cm5KSlBYOVRvSDVMWXR1NnQveHhyWlp5T1N5MUtQQkZKUDlhMFlwL1llVDBSTnNydTNOcHJQcmxVTzE5YXNkdVQzcyt4bEFQbkdtdXZod0RuZmluYmkrdnN2dVJaWVVlTUNhbVMwaGh3RmVORXdaMUt3dGszdzhtVVdwbFEvRzN6cDNIYk9JV1N6UXpHeldDNWs5dUFPWitEbGxRRlB2YitPRWNNL2svOE9OTkJnSm1mRkY5OEZqQlpmZ3llaGwydmErenZ6cUM4OCswZFN0WXk2eG90amd0TklDYjZ2WmkvamgyQWx5Ryt6MkxYTVJ1Ky9ySjc3TWt3N2F0aHZvdWV1OTlsN1o5aE10a3pEWUFYYTFacVRrWFdNV3RZKzh2UVQ2eDN4ZUEzemNUa3VTWDRtRGN4ajRuc1dXV2NLcGxwUkp6U2hhNW5GWFBBVVEybXk4OTNEN0hsT25vSDlUbDRIWjQvY2MwN2UrdU03ZXp1bzhWdXZzTjdlcDVvVUw4Uk5kcSttczBNdGUvWEgvTnZ4TWJoVzh0dll0Y3kvYWFOZmx2T2s3cEZNTCtVS0Z4bHJOdTNSOVhKZlR1RmpaOGFnKzBCeUZZWTlhdUc1UGtkdUxPbnhJT0lkMDRSS2RrUHFDL1VhbUVaRzhrWEVOTUdwaDcyK0Z6MC9zNU5GcHJHaDhkNWFJeTNaM1RWdktWeXZWTjZpeFhHWVNyeTJaaXpFV3JMd2xWR016ZVBjZDBjL0gzbSt2aXBKYjF6OHJreFhJcy9hRGFpL1lKbnZjalhuU0U1aHkwbkMrZFBNZG8zM2dIdmo5cTBFbVVrR3J6R2N5WVRFMTRub0oxN2gwc0M2WW5sdlQyWWRPZFBGZ3VmUE1hbEJJOUJmNG5vdkk0YUxpUGdhWmJPQjZTOFJxOGphamt3bkl6bWpONCt4UDFHL2VNNDJIbnFydy9CMXNYdk8xT2o1ZmJYK2tYWHdlS0lHNU84dlhhVTlURHIvYTl6ZDdQOTQvNXIrbUtqUjgzejhtUDZEYXp4TjJIeGs4S0YzWExPYS9UN2NHbkVmVDZGcXI4aTVpclJaazNnbjU4ZGc2SEhZR2syRHZyV1AzR2pGZFdSQkkyYTVZUE5HNEZsa2lPNEQ4QThycjhWY293RFJ2VVo5amN1NTYyN1FNOTU5RFhSR1RwR1piSUQzNG81STNub2E5S01WenZRbGd0Z3JwK2ZCODlhb3YrQ2FraVFHUDBEN0N1NFJjR01heFN5ajhQNU0zN0JyWElqNURkVFQxbWxnanNnOVZoREVrOUVwMGpvWjZyOUk2cFlQOHJwRmFQNlBxTThiK2J0MjNPQldTR0xWUEV3N0xaNlhRVjAvVnlsbXNlVzhCM0srV0tkQkwxckx6RXRxZWFyQ3VuZVNjUG55eVBXZTBIc04vWTUzRWUraGxqbUwzWDE5ai9KZXNOQWp6K3NlY25ZWTR3bk1PU3dOZVFNNkg3czRBeUJPSDdCbU05MHFwejB3clRic2NYa05XWkZYc0J6NjNRZis2akVPWEVWd3JYMjMzV2I5bVVmN2tvMlJTMnJBVVlKTmlxY3RZVjZ2M1YvV1Y1VFBSYWpPR2IyUGo5T2pLdmJTUCtYSlVmaWNmTjdFOU56TzFrUU4vWjZ6MnRhWDk5WG82M0hVdDVNd0pUR29qZmxaNjAxaVBIUjcyN2YzYjlzL0hPWGZyaWIrLy9wSE5uNjBYZzdaQnkrK2F5VzRsdC9RSi8wQVBxL2ZjZ1V2MFZtOG1zWWN1Y2ZUbFgwZ1p2cDFaalhsV0ZYa1E1QWMwaUJuSnV2RE85dnpQVlp6VFpYdjRmemJjVFI3cEdaTW8vZGMxSXhSYW13Q3Q0YVBCTzJ2NXJyR2M2WUhWM3dtNVRWSlBlSFNqaEpJYXMwQXR2ZDFCVnlTWjRyaDNIbHFoODd5V25yc2E4NmZYcmFZL2RrL3pKNEJ0eG1ma0h0TWgwdDlqM3JIMkUrZFRaZ3RwUGVkTmZmSnVmMEZUYTUrenV6SC9OdmhlVnl2THlYamxmTTM5YVVPdERjK0FzeGl3L3hMOWRQajJsZTV2eGhvUllLK1ZUSC9vZGdXd1FXYUlmT3JOSThTYXZyK3k0dzhBNUpua2ZmaHlkUE04WmorZzZ2UStwOXJZRit2NWZScFQ2b0hLM3FxdjBRZnRYVE9QSzJHNm1IM1E5M3FRMmZONnI3a3p6OFgzMzRPSGZWYXpiZjFKcXYxYy9iMW45YTMvOUg5VjlvVGJiUytMWkpibnhpSGcvYVVhQjhVWWhudnZRNHBqa3ljUzVIWitZbmNwMlVvaDVQZVk4RDdRYjY1b2ZPZGFCVUFwckZINTM1emZZZGNaOEU0SGI5N3A3K2MveGJNTHkyYzBEalkySjlqa2V5bVBON2w5UTcwd01KTUovblFQc3A0amtKanJUOHA5RVdsYWt4SFE2RFo1cy9HYkI0T1BiU0xXSzdHQVp0WjR3ay9LMTUrd1Y3WWJPOTFuLzdwS3IydG0vSjhtOFUvcHhnckZ6dXYxZjRHZmJMNTR1Znc5SFh4UDN2Tk9obHU0cjFrT0pQWG9tWUE2NnNYY0pLRkdRQ2RLdzI3K2lseVJ5c3BIWGJ2WlJiMGJTWHN2M3daWmgzd0xReXpOam5YVDhQVWVmSmQ5WURONlE2M3JPWHc3cjVVMEM4YUlOZFlTSGt6WE5idVRxZzUyY1IwWXNvNU5EYWg5blhtYTBZV3BvbkFlOU9ZenZXZ3BoczUzUm1vMVhibnMyekJTOVVvUm1qUXR4TGZIYyttcWJNbDkyN28wSjdGb0ZlWWRiUFhTdTAxelZISW5wYnhuL0k5VzBHZVJlN0QyN094OWQ4TVpWdmFseE0xZWp2MU5xTjNxL09uQVo2RkNwcW9jTStlSitPN1lqUnFhS3h0c1dZbk1oaE1HYnptcFZjMWlyR1pMQ2gycTEwUkY1VVo2SU5weGhLdWsrY2FWRnRvamlhNWQ0blA5SVZ3ZjhIK204Znk1TVR6bHFxOEtIS1B5Ui96YjZ0aWZjVS81M255TGJVQW4zNU1oeW52TDMvci9KaDhXN0paOFBKNUF2OWRlai83emV2cXRlV241Tng4UzZlclVITTJhTjVtczJ1Wk91dnNQcG5HS1FRZllmdVU0eFduUW5jZW1kUFp4QnNCbDdoU3k1NXBSd3pZOVdDM3MwRDBPcGVGejFnTytzZXZnNjZ4OHIwWC92dUx2ZVUxK3p1dkkvTSs5VUgrdXZpekdKN1hhb3dMelhxNitWcG5PU3I5emJvVmFwMk5ETzZiMTluc09tQS9ETDRyblVFM3lqK2pHMEtkUFpqRXhXdU9HZDZOWG0rNUJpL2xFeEoxODljL3FjYU91SjhJdE9FWDY2cjlXK2hCN0FQWGZoOXJ4Z2FiVnV4clc0NkxnR2ZqbUhHR1c4NHlLR0MvdVZZR1hMUDBQSmZ2SGI0LzZCcjc4YXJNTENYL0RDc2oxL1F0THZVbTBzNGFtYVB2dm52YytLbnhIckI3VjMzV2xPNXRhYmIwUExsWlN4VTFYYitjNTZyRExzV1M4RE5ybU9OVldJekp6dzJ4enFxZjVWKzlEaUVIbnJodHRqK2dKL1FzNDdQSTR4YWN5WXM0OFYwN0NlZTBwMVQ4TzYvMW5pY1g2MVQwREc0OWg3RGxMRUZYelhRV0RQdGF6MXUyY2o2dnYwWnVCRnB3eUxVbkZEdGI0Snd6dkMzVHh5aHh6TVJ2Njc4SUxBVk9uVlloZjJQY1VrTXA0QThMYzVodEV2Wnp6YzRKeFozT01OZDFyWGp1dVg1TXNndGJkb3hOb1ZFQW1sczQvVHBEWm1mcnV3eC9lajRuWGQ3VGE0V2RkWS9FS0JiUGFqcWZCUytIeUJPYXB2VGV2cS9ZM0lsN1I2bHJQR2NZd1c3TXRQNFpQN0M3MkloNUorajl6SEs5UTVZUHNPY1k0MlhDdlhScThkdkU4K3dlUU9NUW01MDI0TFZabmtLZTNSdjFHMGh4eTNxWDBXVkFibHVWOFN3WlR2Ulg4RXh6YlF0TFlZcGxjaUNHeStrN2MyeFc5WkYrNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS80MTEvNDExLzQxMS9FYnpyYjJ6bmIyem5iMnpuYjJ6bmIyem5iMnpuYjJ6bmIyem4zYkNkNS83Sk5UME9YTkNCOVVaR3VMVDJaTTlUUDZ6Uk84bDdmWVpIQ2NIbmh1UWRUaGFtblN6TUNwNGlWVGkwaWI0TnZOR0puS3RGUFYrdWFYNFAvZVU2NS9kZnFXbk5uODFyeTFHd21lenE2dFJXNnI0eWo0SlE2YWlSZVZ5RExtdkpGMytidkhtaXZtbUhVRjhMREMzektDcjdHUWpQT1ppUHJWOWZsYWROMGNPeHFFOGZaaFh6akZ0K2pmMlI0bnUyR2xLL01BVnJYMmVZMVA3YTdacGIrbG56MzZpeXRWenozanZzUGt5WmQwTkJPem0vYitJK3RMbVh4eTVZanZZd1c2N2VGM3plL3kvaG85T1BWbEF2a2x5TWVsaFc5aUJxM0kraS8xdzkvSGMzY2dNWDRpVGttcXhIVS9MTEMxTW5qYnhSalBzdkphL3F3Y0pPUXZPNGYzUFZCQy9IZStURk1mYjBEWnFvSkcvNVdWMFA2U3ZjR2lsVGlqZlNzSFpVc1R1ZFFVMWlrdk80MDBMdWVENmNoLys5WG9qOTNDZXdabnozdU1jZXgraUdmV3Z2cDhjRWU4S3Zjb0V6NmhIb3A4ZTlyMjJLL3RPYktnK2JDSHBuMU91SmUxaXp6K1VZM1JQMW9nZmZ1YmJRNXA4Ly9UYy9yMzJZYmpkWU14WjEvUXdjclpNRjJuSHZ1L1paTDVTZXdTU0cyZ3ovam5uZERYNXg2NzFmd1VWbzZpR1UveWJLcmZBbmVvL3BQMitSMjFhZ3AwVytmMDYxM2NtNUhXYjZJdkJHU3VDMlpYelAxdGcxbHNnVHVlRWVMKzA0Y050Sk9OY1B1R1VwdWErbXN3MkJvekdWOGsycVAwOFh2MFZxTGlkM1R6L2ptVmUzWjNVLy9GWXRUOEQ2TXcyWUxUN29zK21ha1pzWDFaZ3RnUy90UGt6Vk9QcSttZ1Z1VzVHWk9aYmpUN0tMVEdlSnZNRXYvZXpyZWRKdEpmREZjcjZKdjZRL2pZd2ZTSjV2VXErdEQzRWh0M0pOcXNNZlpqbzhNOTdYOVYxN2diVW5jb1pUM3c3dlpWWjRMY1JjM0xyaFV3U3oyeVFibUhZY21UM0Fndm5hVVdYZXBVcGdkazVvb3Y5RW5xNE1USlJoVFNFeFBrT3V1by9TZ3BiQ0IzdTFNZ1orWEhlK2NnOHlkcTVjWEYrdTdTRDRnTlhYUzMvVGlWM3Z4K2RERFI4NjhreWhUOUF6bFBwK1FBd1Q2ZHA2VlBSWFlOZG90Vjc0NTVQWHp5SXoyVmJ5MXdweENKbUdnaWFxRXJocXhaeS96dm1qTHhFNWYxUG9TOWIzZzlhY0hmSXN4aytBMmltTDNHbGUveG5jazA1ZlllMjQ0UGNFRmQ1WGpZR1ZyRU5yWVdYcFBxai9qQ2tQRmJ4WCtwYUtKdnFhZStzVTFqTFU2Vkhxbk1wWXVudi8vdVRVNVBkRHJ5RHZYZks5U2VJT2ZPYXdxNS9JdVlyYzhXN1E0M3c4a3JNOVNYaHl0dytSTnhhOGtiQ0lLNk0rUkhIK1BQVUYxa1lxNUxkVitGenBHV2hkUFpZNm1QbDd6QW5sOGlINWVsL0tPMnNyOE5va05uMWJOZmJOa2p1MzVmS1p4dlhYclhQNncvdWhVTStuWWo3MHdlY3dYLzNGSDNOZENaY09pN1g2S1RJN0dac1RsUC9kdFRMa01iL1k0dm5DZTErbjFleXRwVHovNC8vNzMvL3ZQNVpCK3ZhUC8vdVA4R2UwK2VjcGVGdHVmKzdTL3pOZi9ULzgvd2RSdEZwdS9rOFdwTWsvL3ZjL29tQWIvT1AvL21NNFViYmQxRGdFRGtyQzVZanVaTk00Qks3ekZKbk9MdFFvUXowNHhhZGhtdXlITGYvWVRTRmJJNmVTR3Jic1BYYXNoTHZBMnFhVEJtNTdEVkY4dHQ0aXo0NkJXUS9kTTUwaThVMDZJUllaTTYzV01xd2ROOGdiYkVrRUg2YXdHK2FSbTJ5Zyt3L2ZYZmlOZmY4d2ZCK2NodS9mbnNYS0I3WXRxV2d0RmJ2MHRBK3pkdjV2ay9ZYUg5YmdZQTFQMEl3eTNISU9wZmZCYTFiTVpUeXY5cGo3M2N3VkxtZXFEcEdYL1IxMmE0L2RGMk1kQXdOaDZXekhrSG0xWDBnMnhwN3FBZmVkekhjUFh3QTl6MTVITTdUMmlULzV3T3hrVWEvOEc0YkE3SUJNN3BraldYQWFxZGcwc212WFRqNHIxRVo3V0luc3MwTFRlS2VUUmwxRG5uVXFQSWZ0SmJvWUtvMXNySUd6ZC82OHVzb011cFFKZFdFZGROdmdIQmw1TDd2UWpPT2lXejl6OXB0TnovNzlneWkwSFpqckU5Ym90T1NQK2JjZGMxTmpIZE4yaGx6LzRyUEhaNDZmOHA5dHgxSGZPUTJYMEtuYU1VV0pYWlE2R2F4N3NjdkYrbkw1UGN0MzR2WEtjampSL3gxcUhZb1ErcjZhRFplOFc5MSt4MXA3RWJCT3FIdjZ1aHAzMnhEVmZyd3E4Mm5xeEtpL21EODdpdmg5NHJ1WTgvM0FzQkxmdGR1ZitBMGIzeHNwWTA4L1lETkpVSSs2SXcrWFluOWQzR003VjB4bytneFBrVGM2b0tMRG9yZ2VFa2QwNk9ybGt6Z1I2ZWRZNjJ5UUs5aFFGNStQWFVmeFhacXA1MWx3ZXhvQTh0aU9zZmZ0Y3MyNFVYSngveURiWjJ1VS83YStmL1RkNHlFd2UwZStOMW1uUG8vR0pqQW45V2t2Y1YrdVRnc3VzOXVMT0FMTzF5UEZkNDhiWUZqMjRnU2J3czBXT3VIQWRLSDdQM2YvN0lNTGY0cGIxdFpxbldVSFptSFBsNnFCMngwdDM5UFhEdDhEVjV3aVpkbW9ZMGUzeE9mTXdSRndqZlBNVmNRZlVPRVFVeEk2WFNKWllaZzZoekIxVGlSRzhzb0dhejdjQjU0bFhLMG9qVkVTd2xwK21ZVmF2SS9jSStzSWtuK0RhZVE3MXFKZDRLMFRKSjZuVVdTb3dFUTNCSmZWTmlDSGZQZFFjR1kzZGxjbnhwU0prQ0dYT3JSR0xvbFhvejNTMnVzM1VnWGZyRGIwRVc1Wm9DS0QwcTlmQm1hc1JIMzk5TWY4Nng1cGlUSk1OMDloMWw3anJQT09OWFVia1RPMnY5ajdXb2ZFL0xXL2RCVGNzazVEelFibi9tRnJ0RWFaR29mcGFFV3FhNzlscTJFNjNaTm5PM1RwdmNCTEdvT0dxYm9ZdFBJei9ITHlWSkg1MHU3TlpZVW55MDZqNXlhdjRQbDM4UHRkV2dkMENnelBhR0k3b3lsa1pkeUJucTBidmpiZ2IvQjN5cnk4dGthbk5DUExRcVppRTdqdEZIa0Q3a0FLRHRqcyswaDhPbUF0MmVVS1JKUnBDTk9xVkYzblNBU0hUVkMvWHYzT01VZkVtYVJTY2c2SUluZXV2bmJpUHBIWGI1RjcvTzU3SHpCbmV1bytUS2Z3Mi9GcFZWU2dYQWJlT00vZHRORWV1NnFLMDBSNW0zVEE0VDFNazNuazJmdHcrYkpIZ0RZOTdFTXRXUTVkSS9PMWVCMEJtOGZKMEtRVGgrWmlDK3N0ZFhaY3VRaTc0M2M0Qjd5WExlUklWNWlhdHlzTy9TeEhyRk1WNkhrdVY5Rk51SWkzQ1RtTFhvb3U4RW1vUWJlU083T0xXTU5pN3VYemtlaitzUGd0M2NsanVVemhkOUd6bVRJSHVjTFU0WU9PbE95a1FsOEVia1RpVzcwcGJzOWVnOUlXN1VDZEFyT1hqVjc5TDArcmJrclJUQWR3b2NlVVhiUVptS29LYWhLdW9aQkt2NXBGb3FlSUtwUXNTTlVNNjY5aWVuM0d0QmUveWRWNld3VG9ZdlZmbzNlNzgveDZHMEZjcHlwRzlkMlRVNFppZUE5ZVYvdGh5MHFRbHBBNDF4NjJJSWZlczNWU1FrcjRFMTN4M1hDR1d4V2RmcE0vbHdObGJibFBoUmp3bGRRbXU0Q3F4TVJpUFVuZVgrd2FUd1htUVBieWZmeDArL1h5VElPelo3ZjN0ZVFyKzkxcmN1NjVhanNNVmVXbjllMHVUczhpMzZnNUFhOWtWQmR5SE5HWmpVeGpPU3k2OUhOMk91UXVJN2crL2l5R2M5MWllMnFOdFBhZW9wdW9JZ3VlNjZ1b2J4L0MwMm8vaEFrOE9jOVJBbDFzMm5WM3BndFFOQ041eWhZbW5qSnM2cjdJOWVzOC8rUEwrK3k1QnRLNnhINjZRUGhubFBWMG0yMHIyWFdUNkZZTklUZnpuei9qMk40VVJYMkdCaFZya1hhMmk2ZzI4ZHozdnJhQS9ldWYxYmNmb1JPdGpLTjZyUVROb1NiUG92N0lDeng3OWR3TmwzemRXVm5JVU1BbHBLTDRUWUN3dnVtdXpwQ0pZdDEvaTM5TXZzMEg4OFZIY2ZNTTZVbCtuNzZOdkpFeU1FR1pZWTNUMFNaeTdRUlFJR1lDU3BCL1pCUlZ6ditiblgrSjd6N2lYcHk5M3JYNGVsdU41b3NkNUQybXNjYkxsNVdWUmQvSSs2eUQxTE1tYTQ0ajVRRWxFN2p0ZDl4M0ZtaWl4NE8rSGFQVGhySVo4ajFKWG5PS1RDZitHSmtxVVBMTGdjY1I3azVLYTN4TENWVlFVU1MvbGEranBjWFl0MmV2Vi8wbGk1MEN4UXYzQUhvRUU3ZTlRRjc4QTgxblM0dCt4bnFZQ25URmlkekxQK2JoOG5seWJWK1MrSWZXc0VZVzhUcHNrVHd6ZVFsY2RSMTlwTjUrR1g4bkgzNUdVY2w5Nld4OVVOVWo5YU9WUkdsQ2UxdjAzUHVKWE9mdzhYUVI5aHowSHdINW5CMW1MNi9mWnY1eVVWQ28vR0NLSUR2Tko3V2htV3dqVi9reStENzk0TGZvSkg2dnNlZHN5VmxiMFFGZjQ2V2RJTTI1K3Jyd3BrcHJQYVFvVTN5Rm5EUXdPNjFjcVFVUTdIdVMxNFZNMllPeWZFYXJzK25Vek5FU0pUQTdLbmxtSkUrQkhDVm5MZVI5RGMxSnd2NExuYjcyclgzazJlU3NpMEUxTWVPZlIvS2liZkl4UXJLZzlrcVJSR3d5emFmWDhMdGp2RnpNY0l1eW5LSGZ3THJ6RkkyVzdFb0lmQVBPNmdSMUN3cXh3R3JTSVYrSFdtRlNXTy96d3d3WVZwUEN1dnI0OTI2UWEyaUkzTjl6ZGNvUDRyQ3NLaXhuYXR3NzUvblBVNEhWOTF4cGFBanJIOUJuU1VHRmtad1JiYXB5US9aMGhVcUY2ZXpJWHE1Z2dFaXF2aXBjc2ZFMlc0S3pQZzkzeVljRk8rRHVhK00vVWRYVmJPK1pZaENvQ0wybFJrSy9qelBFMnd6NXpoU1BDcjhicDQ3R2xCTHVnWjZzclQ1UWo5MWRDOEZSUXpXZ0J0THMwd2d6T1pYV3kvNEZuZmNCT3NxbC9UcmFRNGZudmd5ek00WlJueWtLTUNhclJQK0NuMDhrbm1ka2ZVWk1QU1BVcHZRemVSeWI2L3JBUkd1Y0dwdEJkOFY2SkhFQ0RMcmxZaGFaenROdDVJSWs2ckEyYXh0eWtNTDY2OTBQUVYySGJmMVhvcTBsMUZRdjF4SmwxcEU4b01DK0ZPcW1wRGFQcUVwUlFRWFFTZ0l6SWJrSFZVbXRRbEFXVkZsd2F5QVVTWVZhYXg5NlJ6T0srSUpaMEQ1YzJqRUdSazRuQzl4b2ZSc1pKS09lcXNneVZMY2lSN3BQdithQ01YbnZjK28vVWgyVmZONkVvK1I3TTV3YVN1Q2hqODlYeHNTN2pRWjhXQ3c1N3dmRlEyOGRDYVcxeWRQUG9hUDgrNC81NHA5RDlacjZ3OWN2UHpLL1ExNVRwWXBUaDhGWFIvMzByMlQ3MVZFN2JlQ3dNVDVqR2pNRnpweFZFM29PekR4NVRnV3pENG9SZU0rUnBaeVo0N3dIclplaVNuU3V4alRYZGNhK0pzOWpqVTNvVDc2VFhBelF4dWJYR2RJQWVWeXBoTmxFM1ZSZWJiT2tNRnJ2Zm45T3pSVE9pWXJubFRzR25DdHBtR2lQVFZDWGlRZW1sZUZXeFBPWG91cDJ6cXlxVkNuOUVHdHhEZkVNeXFIM2pzVlRwaGlBWFZLRGpmWTRiZE1aT3N1Zk9Ib2IxRnBCV1pDeWVYelhabGlhSjVHM2s5ZU1IZDBhOUJrT1lFNXJnZlBQb2ZFUjFFMTNBOE5lSVc4eDg1Y0pQQ2VJMFdQWjg1bCtQbmsrcEM3dzNXUkw1M1ZXQWtyN3pBSGdIa3psSytzd0liVUg5SEJkUVB5elBneGRNOWZ1NTFudnBSSjUrK0g4ODNNc3FZSXk0RlNLL1hTWmd4WHhMWUF2aVNQM3FPU09DRVhtdzlQem8xUkdTM09zaEt0OEo5R3pzZG5tYXFQcmd2TG80bEVxYjdWVlJmUDkwNDZ4SWM5bStDUWo3VDRxb25QZGsyRnlsUEljNkQwZU40TEY3aXJuZTJRbnA2aG1QRTNMUGJqWnk2dC9md1ZReWJuVWZWUitIcWtTS3BSSmlqT25QejJ0c0llZHpwOVV4ZUpNdWFld05yajZUK0N0azZ0L2wyRzRmWCthdlhRWHovZFJCZjFMK3g0MVZFQ3Y3REhtRk1WVjYzRHFKSWc2R1JYekJqakxjT3FzV1Y5L3dXTXBVL2VzcUJHc0JNT01BUGJXYm1DQUt3MVR3VU9DdFhHV1Y1TGNaUjlwVC9UY0xxamwveDM5dEw5R3NlNi9vZzhub2RaNURROUQxY01LVENIZWd5ZnJnL2ZnTm1kekdOcnpuVWNuR1FWUm5vY05hUSttRlpnSnFNM3dIaStzZmJJSHRIWnlqN3pzSENjenFqb0xhcnB1L1ZmVXQyWFZ6SnIxVmxrZGlzM3dpbkhwVEhXWXFyQ0MwMURlUjN2K3U5UTJmOGVxdnoxV2xkVEVhdGF2emRVejUxZWNZcW9ZZXF6SDRydHR3SXVFcVJPanJqNEJOclU1M1Ryd1BVL0ZPVnYrV2hsVnpET2xhbGVObjd6Sm1TcTFvLzdyWlhMUVhwYnExelBGenZVOThIZ1M2Z0JiMXBmL0ZmQmEvSHhpbUNWUU9FdWlMakIwYWI2a3RUZHZsTEhMbFFkaE5sQTExK1Y0cGJJU0gxZTFYRENWKzVLaUlWWHpVK2tjeWNvVzhOOWxSWDM2dDl1NWNET1Z5N1A3VXVwcE5WZDdyS2RhV0s0TmNvVk5WanZFVjFRdm4zOE5WY3ZQcURQbWErSmNBVEFzNS9VM1ZTa3Yza3V2YVMzNXZCK3ZZbGxMNWJSWHFoTXZuUFd1M2F0eWoxMzJ1czlVSEErenNpcmo0ZHpaczlDN0xhdSszczdiL29KMXRDem5VVmRVSTB2bjVNMFljcTZzbXZMNSt1Vjl6MTI1cnF1bWhpM25GSkw4V1I0WCtNcjVoRFFmRTd3eTZNbjRuazNPM25lc3FZZklzeFB1dUlvOGZSOHV4MFdGc284WjZUbG1EYzd2TnhmVVRzam5Ic0tsQTZwbzBOLzE3Qlg1L3grZHVWTHpDTTROTzhsZS83ZWxreXN0NXJFbzdleUdubERHNEdvb1gwZ2VQRWxHUDE3enZ0UHVJL3lxSkJQL29oNWdYS3NzU3FmYnlHMy94R21uaGVkcUdyak9CdlZmdmpBRmoyczRVZlk3UjJhWWRqNmNSMS9XQkZ5OWtpbk9RTHdSQ2hDVXUyVUlOUjNvVlkyMXpnNmx5ZkxWTlE3TW9ma21WcDcxanpkOHZrb1ZLSjhxbE1PcTU2bDE1M2U1d2cvbnVnRUgrSFJ4dldablI1VjRGaHlUS0JSeXpxK2Y0NXNFWDQ3eGRmeVU5Vm5kTWN4VEtHOUtZUnoxcCswUE5rUDVNVy9OWjgrMzZseVdHOUhlWEVKeER3V2VmZFpoR0VIbEsvdnMvL1ZIZGdXWFNaVWh5ZnVGY2c5Z0taZ2lyTytPNzZMUXd6ait6eldWOVlVU0VXNDVtYTg1d3dCaWtsRDcvRW4vdTVPS1hMV3J4Mkx0cWt6ZG9WcTVPRU91c2FpY1kwamdFaGxXZys2TGI1WDk0TzlZYTZlQkc0MzhBby82ODFnZ3lxK3VXdysvSFA0MkxOeWU3dFYyak91dmtSL2l2VjFkZ1R3N05SUkUrYTY1dW5HK1BzZ1pRL2J3VHZMM1Y4OXRvYTQwTXFRNUN0TURlTDYvczZRKzlUMXJpVHg3VExFdUNWWDFORHRzSmk1aUZXQmhoblBkUXB3cnlQWUs4aGJVTFY5cksxUVpNZ0VsWWVqaEFJZWFjclQ5WEFrb3BwZ2J6bUdnUEhxeVY4aWVxMVl2NTNGRWo4TWx4QmoyZVUyVWhNN3dNYS9mc3RFZGNTdGNXWG1pT2UzYWMySVp4Mmh4bm00VFVzdnl2a2FnT1cxNjN5SFdiZ3FxeFczZlZUY0QwMm9YRktEcExKMmZRWlQzQWdwZFpDMzRXbWNibXNja01xY3pkMnFNWHVsYWY1NHFuVCt1M3ZQcXVaS0sweVBVeFU1eGZUT09LdktxNW5uMVk4ejlGWlJ1cXg4T0ozUldma09kVDZvWFV1NExmOXhibE9vSk4rN0hGVGlSVjJMUWtLdGpmMXZWbTV2bWlralg5Q29vditCcXpOUDMvcExpUkZBdlNuQUt0UVBkTTkrL1BVdjBwYmtLK2NxbjhWemdFQWI5a1loVlFVdThib0ZCMFJoNGI2SWU4U2Y2RG5sWE9WUWNVMHppMG52a1dSbU5pMWFDMGc3Sit3RmZpdElrWTlndEVqdmZBL2Q0WmE0aGdkR2dkZjBOYlBVVnpqcTRSUUN1bXUrNVhLVlBjTmFQM0NXYjN5ZW8wU01QZW9FSDNCcXRJN09UdlgyRVU1VE40L2g5Y1p3RGFsbHhmVnp2eGZzTFhIeDJiN284MXhiUGdOWmVwbkdxaWxlUnB5L0QxRmhVNERGcllXbFk3dnhGMnZGYkVrL0NOS21jeVhUY3hIR0s2U3c0bHQwVlNzN0x5RTFPQVhYcFkvcGNuS3NWeDJLZW8xV3J2Qlp5eU4zZHIzdVpLRkw0bDh0cjdyNUJMTXpQVHVwUUt1cE1zazgzdVVxMXJXTHFTRGhITHRxSDZWVE85VkpUUVErRmNjNmh4a0ttczRpOG9wdG1OZDZKckYzc0dncmxFbzdydUovZDVCNFdmeXU1VHVwVU8yMXlQNzhYM2w5U3hpVFhQVEFCNTA5ZHBvQjdOMUpBUTRmR1hKbDdTVEZvR1dBZ1JEenl0WTZLemZFTXUwNU1jVWVnM2JDclZGUnQ0UFR1YTRZYWFvM3VUWmYrWHYyNzd3SEdZZzNZMnY2aUZGc2pEWFNONGtCemRoSk9hUko4QUY0L0NyendzNFR6OEt1dnhRbnFPeHVKZmIwZEdDTDJ5bngyRDdlaVhZM1hUL2c2dVhmYytFakRSa0pYSlk3TVh0bDV4ZERkY1V2RWlUZ3lqYm52alpJaUZzNW41NjZVazJUQlVTUHNvL2VoaHRiTUxSWDY5N2cxVWxETFNzS3NzOE10TzVIQlM5WlJycS90ekZoTFBmVitxdVhJaTBuZGVTcnBVOVo2bGlYZHpQTm51ZzliOWpKTW5kZnA5RkQrcmt6Zkl5bW5SZXFNNEh0MjdLZkdDWGwzZHZtc2p6bjlleHd4Z2FQcnJKRk0zbk1aTzAyeS93TTMycDByUy90dW0vUFpoUjVmem4zbzdBTXBsMkNvZjNrTWxzOVBwTlNaNFhrdTdxNVdmSjZudnpkWit4ZTVmcDRIdFd6Qms2ZDdBZkpDa1JjVk1hWlNyaG51MHl6UzRqWFhsU3JrNWkwZjhuWGpKM0tmZG9OZVowTXhHNkt1bVFXbW9hR0p2cXZFZmpXNmo4Y0VMZTBma2Rjb1ozNUJMbEplb2I5TmNoc2J1UFU1TDVybXpJQmhBODBFNFRyTTE1b1U5cnBRZjBKZnBzUVZvZHkxMDFBYnhlVE12ck96ZW0ycytOL2tRcjRKUEpRMGNZWitOUk9ONVdLZzVEd3drN1RNOTZQcmsycEhrRHhFUHlCM2ZQOFkwUWNYVzAzQ2ZlTzY1b3B3YnJoUTNvK2p2Q2RCYS9uVVNmQThkM3VRYys5TmRyNDJmY2gxYyswWGllY0h1cW0rTjZhdUtoVll5VVl1TENRMnVqTDVmUk0zaHZybmRaUTZXZUNpTmFpMWYyL2lzbytTTUUzU3dIVVdZNmFEd2pUL1NqbnB3RHpHMEkrQzNqM0ZZWUpPcVh1UWlSTjVMY2Z3djZBOUE1cEl4Z1l6L2ZCaHJlY0xOZVFXbkRIRzkxYjZ6M1hKRyt3MU45Y0NnMXc4MXp1YUYvVXp1QTVrcmhIbEY3V1ViK01KaytLK0VIb0dtcE1CYjBwb29UejlYVTdYY1ZGTC9TT3NWbERGUDZkNzdma2UzQnZVZDVLeFYxc2ZVMFZUUXluTWZ0UEFzMDRSMHhpRyt0Y2RNM2NXM3ZkcTc0Rjc1QUdIdEVwZlF0VDExTjJSOFVCdjZBUTFqUzNTejVrNXV0Nk10ZktjLzlSM2swMTFiTHJpRnBNYXBKNkZtRVRkN09qdll0aVkzSjE4Y25FUDQ4QTlWanNBMC9PSzdVVWEyNHF6ckdvZXdTT2ZBZnllbW11VlhrUGUyNzY4SnRGZnVJMGxyc0VaRkpwUXovZnRGN0RQVFJ6TGJuS205V2hlN1V5VDNzQzAxOEJaVHlNMThFWXIycXVsM2d4aWxtTWFQTzgrK1RKbk5OZWRuenpkKzdybjBHOXUxS2V3MmhIMGYwU3NBazVkd2QwM0pmdUNZMTlSMzlsU1RnNmJlVWoxNXlHdWtiTzhlTDR0a0d1clJhMks0YStRcDVtakdLZjJHdlptb3g1ZTRmM2wvSDgzNEwwOWhoZUh1WERMM3JPelBZNit5YzQ2YU4xV3FIWGZjY3Zab0s2K1JhNnh5L1hQYTlXMVV0Z1I2T1Y3enFuWnZXRy90emVLUVIrT2FjYTlUVUMvNEdyZFhwMUhTZUdjbUxZYTAyVC9KdE43QnIyVVJlUWVFNW5QZHZnOFQ2YXYzYlAza2RhV2Y3MGgxc205NHdiMEQ1dlV0N1pwS1A2azdDNDROZEIzRVNmSTMxMHJEcUhISUxoNy9NemRTTldHM0JrKzB3OVIrckl2emN6Nm9vZDZHbXJ0UGRUNC96TjdGTWxiMzA0dzFBTHRVNk5uV2U0L2w1K3AyVGxGWnBRaFoyUy9ubjJYRks2cTVLRElaeGYvUTJjSzVMeDBrMld6bnFyb2M1ODdBOFk0N1NnQjlEWXYrcTRLMWpvL3BXdERFWVB2UDk4TVpQcFBOWHNZNTMyQUptdC9jdllaeFR3SXRLSUx2V21hRjRxOHFLaGJJdVVPakhQK2NibEgwbzlJakFNdFd6eC9tcjFxeHdYeUJ1THZGRk9FRWhrWC95YjNFWnRPR3ZVNmFxTStVRS8wdWZNWmx3YTl3YUx1eW96aHRndjZPMnl0U2VVODloN3hYcWtaNzdFNTNwVG1tS216Q0x5WHZhOFo3NEU1L1I4NkJ6dXVvN1FSZnVDRjZzWmRjVllWY3daWW41UlhTdktRdmw2clJ5UWJJMExnbDZJRU5lcEhpajczRmVkVVF4SFhBandsZlk1Y1oxZm9qY3ZzMzFQZ3R0OGZnZjBJVTBjTFBObStZVmxuL0RhdnV2eDd3TVBLalpLd2tuZWNiS1h5K3h3M1JQTElaT2hWOWQwYTVhZ2E4cXcxU2hNcHgrVHJydGlGWG5lWDRXTk01enducGJnOXhtR0V1ZHBFSjNzK3hsSzRpcnlXWTU1czRPTnhOanZlL1VyOS80OTgzYVI2LzRYZU05bDdvcWRjNEtCeHo3cmNId0xpdjFUdURiUGlmRi93ZVZNTGVSYjFhREtQK3plM290OVpuOXR4RTVOY3htcm4zcG8zK3RucjIvMUVaVlk1aDVEV2ZXSVlZaTFSY010cTE5UTFtQlRmVzh5QlNJNGo5QXZNUTk0REF4NVRyNndKZGIvK0lOV1YxS0NQMndndldIai94V3lLN1hQNkhSbnptNlNlVlhFRU9wZ0RxWHlPK2J5ZEl2ZW8vREl6S05PT3NXc3NHOC8xZW9YM0YyT2wyWnRGcG5FS01uSWREdlR2ZkZlTmtUYmREWHFkSGU0dlpyNWNMM0NGM05GUHdkMEJuOU1YcHNWRzhXKytka3g4ME14TWZxSDdLakhmK0xDK3RqTGNHb2g3N2VmZWwvd2VNczFmWnhOcVU3SU8yN24vNUVoSzA4N1g0c1RYTmpsbUZYQUZsaXFELzYzRlBaTGlCQmZQUTJkaEw2MDlmcTN0bFFadTJNaTFUWXF4RnpHcGpCZWllemsvdzdVQ2RxdEtxNmxsclpHVzdJcTY3bWM1cjVnL0k0YjFIOTVudnFYNDN1aG56Umc5SmU4Ui9kL3ozS1Uxb0xISTVEd0VObitFM3B1ZVlTMkMvdnM5Zi8vWUhTa05mTlNteGZleVdRRDhHL09HTHV5VEtULzM0ZnVHN0wydlhLdWpZbzh6THhkbFlOTDRWUERLWGZuZUtCbjByQTNXUmorcmNEZkliYXUzMSsrM3JlaHRmNnZ5OTJEUGFIejdkYStrQnF6NkxHMjdydnErTVkwTEZYcnRGTXZ4VnZHYnBxMWtkeWZQRWFYMEhHL0hCdWs0RGVlVFNwOXR6VFhKTWZUandEUTRocDVwaXRFMXlUajBmQjF5bjc0RWU3cnlOcEhrYlpTeEFPQUpqTlBSR3B0eU90YTM0N01NcG9GeVJyRFd2dW4zY21XbXRjZWV2c2NwOTJjUmVpNU16OHBaREhvOEoxZXA5dmNIbjEzWjE3MlN5K1cvbWZrdGdSZFFyc1BBUGNtcnVMbXlYa25TTTY1clBKV2NnekZCcm5HQzJxWG9lUVc1anEwRkx2Z2pjUzZ0aEtjSTlIajJxUFd5Ry9RU0Z0czcyOEN6RmFwRjRaUFlFb2VhNkhHQW5pZkRjeTZpTktudVhkVGk3WTh5bjg3RnEzTDVTNTVneTRwRDZuRkM3dE1LdDhJWjFwQ0MzQ2V5eDk3RDFEZ0ZYWFdEdGM2Qjh1R0Z6MXpsbVQ2Z0dqWXo1SUZuOGFLd1Z4bkhrdVQ2WkMwZjI0Tit0QXJjSTNnTmhtbG5nK2t6V2xGYzVsZVdtMWJQY1VLelUxbUhubkdzVGkrejFmMTZOcmxuY2RXek9KdWZ2MlNTdWdKU1BDL2tvYlhmc2lYNldOZHlaUEhlSEl0UzhGUVRhNXZsYXFWYzJqUms1c1JrejFHY0FkZHJXMHJyS3NqMERnQ3pSTlpyYlU1K0Q3Qkg0SFYrMXJzVU1ZUjVvaC9DdERQSHByTXRZcldycjcwMzgrbWVnKzhRSHBhcGt3MjdldVo3VkdPRjVGcDRydTlnamJpSDRwNGczd3V6MXNyWlhTMmNMdFZFK1dOMlI4M1QxS2p1WGRhSmMxUmZwMXBuNFpIN20vd0diMVRkcTd1SzM2YnJCM254QVZQZjBtSjkrWDV4dHRLNkVhNTVlTWZuUW1zVEk0dE1tWjdPUi9XZ2VIOGhSa0RQT2VlVGNMd3hmejNyNlNHWk9scmdZWTFUSWIvWXljZFUrZjVEdlh0SDltR3lRNHJFak83S0dzRGFFZUlTNVpPVTV6eDV6a0JySk1yQnR4U3VwWUlrdUNRc043NFNOdzVGRE1jVmYxYm5nSmhmRnRYM3YxOXNrY01jS3hDTGc5dGVWWi9YNWVncWxibUVwTmFhMUd6eE03Z1NjallnTTFGdThoNHI1NmRYY3I3QzV4Ynl1Uk5acjNBV01TOGNwbHNXaHkwZGZFcnlmVDFTdzZWRjR0U3Q4NFRzZVNYbjJTZW5RYzhZVHlqWGwrcHJUZTVTSDBCZnp1bGJNVjZPMW5DTmlReS9vNTdmYmo2Zk4wNlJZV2UrMno0eGo0NXBBSDE1MFJPRDM4TmpJYnRmZTV6YWE0NERDVk5qRjJyMC9vTS9IZlZRMnVPVWN2S2lQdlNVOWlTWFlwcHIxVG1WUVhHR29SYnZJL2U0b0hxNDBRcUpQb3V6UTZhVDRYNGk4bzdDR2xqNWJudEo0dXVnQy9wUGhaNFZjTktZYnVDQjZtdURWeXpvT2pGZmZjRE9GK2Q0K3JTM21LRTBTYkE1aHRrVFRpT1M2NE1YRzJqbTl1M1lUNDlKalZ4ZGZxNVp6LzlRZUtBL1pMM3d2c3FFK2RDWnNZb0JGd3JuT3R5RHdtOGdPY2lDNlVXUSs3dEFIdG1iUjNJR3prRmpqK251RjllUVJGOStTdlVTMUJqNkl4UFF2K2I5RXA1UDE5Umtlc2xHSi8vcG5scHVIMm4rUE9TNWFOWUplWmFHWEx1UFNDMmJNc3hSMzBxWVp1Wk9jTVM3N1MxNURvQ2puSkI5VW54OXNWOWQydWVBbmFVOVQ4QmVMc2daS3pWMzdzR01qODJyMis5b2NvRDhZSmlxSkQ0RFRuU1lsdTRSclVsYVRoYW16aTR5aiszQjl4NnBKK1lSLzIxZHdGWXBrZmV5SzUwcjZ2YkptN1EvdXZmd3VYOU1EdGV1YnczK0lCNDlGeUIzcUo3elVJOUVtRWZvWjE1aTRreWhNZEFzNXBFTVMxZmwvOXhBUHdXN3lTNXdWUlcvcm1ZdjMzNkpPa0ZHMHkvanRZU29INWVpSmwyR3FiRWw5eUJ3WDNLdjVUU2gvUG5VWmhqLzlwTDdmSWk2aEp6NW9oWnBjdyszWlppSk02MXc3a21zWTBQUHNHYXJ2dVprVE5mMUZJTG5JRnI3V2VrNzZMMzF1TmVjblNBU3R5ZDY4dFluNndUNlJGdzNsK2x2cUludnR0YzRqVTY1aHcySmNXaU4zT09pV24rRDRkKzBPR0hhQXZRc0srdjNrdDk0QW8vRWxQSWxVY3VKU2V5TlRQRHBJZWVjMU5tTUp1ejNUL1JUWU5LNW9KOU95VFA3VHZKVjNCdEJiNXZYSVBJeG5WNHZpKzJBQ3lPZmkxejFFUFVYTldONjcvQlNoV0dxNlpGeTVzUEcvQzdXMGJOUjlMNUkvaHgrWDBmUFNmbmZaRHpaYXRWdUxMZXFyOU1vZE9MRXJMTVlRNGRkbXJ1UmVPVkF2K2d3czFOakUyclR6Y0J3ZG9IVzNrZlZYbjFTT2ovRHliYzUvWTRxWElReUd5eFFqUHVqWkZEdEwrYmdkTHZEcmVpZVBUajYydHIzR25JM1dzZVdjdFJrQjN3ZTE5bU1OWmdMMFROeXJxZFkrN3BEWGh3RFgzUFNmc2Vhc2g5cnhoYTV4KysrVjMxbW5Qa0VuU285NDg2OU9yaDNycU9zM0V6TnZRYUx2b092WDFkZXQxM3dHNHp4MEJYdiszZmhNOVkvc3NXL2g5bmluOC9kdU9ULzRUbWJiZW0vczNiMFBGK2NlY3NvNjd2dEdXbXR6R01jdHV4cE1TZDFidmRkdG9XYzkxWXR6OCttVzYvaGVjMnQxOEJhL0t4VzU2YzBPRjAxRHJ2cVQrUWx0L3hOYnZ6T1Ntenk5cm9XdEw0S0tHNmlMVDlqak5lQUYxa3V5bHBKQmI1NkNOaWpBZXN2V2JHdmJUWURzNTFFR21qTHNybnF4ODl0QXB6Z1k4djNLQzdDMTQ0cU1wMXlEVzNHaWU4ZWxhQy91TW1mYXpESHRNNTFoUEpaWm81bkxQSHpBV05uN0RnbVpYakR2MWhhSjFMVTNYYjNyY0Y4TXpDTkhkS2N4WGk1S1BSZ3FaZGFwTVg3QWdjbFFaYzR6bWNKSGdyM0RvSDNqaDNkR2xKdDRBVE9GY0ZKcFh4SDMyM0hTSE15VVJPMXJIMWtUdVhtcWYzUkFia3Y5engvcUdidDkwYjNOV056eWpKMmx1RmVRVitGZWlWV1krLzdOZjFiVFh1TnlCNzYvaGhlWEpnNjZZTzRGaHJYekhqRTU4dnFWbEROQ1N0Qmt2T1NTdXdjeGZQRjRkSjJaYS92Q21ZRGRFS2NISHN0MWxZQmowMXlHYmIycUliM2NFN3lzdU02a09BMHNUVzZ5ei92TUF2WWJNWjNqeWZNTklCcFg1ZkVzVmlKK3VDTmsvbGF2STRxdVV5MTl0NGlJUFZ4eXg0SGJuc25NUXUvd21sTmxzZ2JLVk16MmVFcm1rZlFQOGphNyt4K3NlOWo4eUx3QWJ2cmJMVFU4Nm4vL0M5N0toZSs1NjZqK0tDcDJpTXhmWWM4aS9NR29hOHFNeStEV2o3WHFha1hwK3B5V1dweCtYUHVoUlFXK3NaNS9RRnY1T0s2dWZaMmsrdVg1M3JVMmhNL2thY3JZKzBZQjAwODVYdmJKT3piMzJGdTdMMWMxU1ZsNXhQSmg5dklCWStYVEp6SHJ0UjVmNlpKWkFFZVAxeStNRi9OQTNEOFhoZkd5SDVWWHlmTzJoajBvM1ZrenNSNzRmVXllbVBVNTY0cTVraHp4R3Z5bUdyeEF1L0JEV2N6eDlweDBGTHAvUDhxSjdEMHJBQWp2VUt1c1luTXVQM0hIUEJ0RXZtQXdKV2tnZHRlaDFvc3VLSEFGZSt0OS83eXBhQkI0eXlHOC9DZXNUVkRibnVCUEt2NStTcmxvOEhXWnBMenBVcTlVWTR4WFRwVTEyQzVPTk95cEdjNGlkV2hObG9oVjQwWlhqcnZTd0lXazNvZkRYcTlFbWNxMEp3RWRDNDk4SjlUc2VsSVlJV005ekR0bk1KTVYwTXp5c0RYanZhZ3Z2aVZHdXVQeFpmSjh5U3Y0a2ZFZmVFWUJISC94ZC9hcDRGSlBjUmVKazlRTCtKVWpnL0U1NDFjLzZLSXBhSGM1Ny8xTE15d2R0d0FuMXkxOTdYWHVtSHR1WmVpWTM0dDFIMVh0T1FvNzVIT2xRV0hZN3lSNEdTbkF6TlJXRXdwYU5IcGM5Q0g2ZWUvNGQ3em1Ib3pGb1lqYUlCNzVaNXRvQWtFM1A2WGZNYTF0R0VPbGMrZldGK0k3Ri8zU2ZpK0FaZG1VcWtMTE1sdnY3VlAyc3pIYk1xeGh4LzZ4OVhRMlkvUHozckFQb3Y1Qit3OWlieXpabjBMYTVybTlsSjFZdE40TDJhcHJKN3U2bXRrT3J2SUJKM01VMkhPUlQydGluUGNVdDlIWU5oaTFLVnhpRHdETmw4cDhQT0ZUOWdpY0JubnkzU2VvUGNIMnRhRDRuTjdsdnJ0ME5zYTgyZitFM213QjFlK04xb051MEsvUXZoTUEwZUhhanNvT05NVkJEMDBtRmtsWVd1VXo5QWtlUFBOZWdCa3ZRTSs2NHZjODduR0R5OTdLazYwWkllNlJkOHIrRzl5Qm5KdWhSelhrWDdmbVMvZ2xITWVkNUsvVjlhTFFYZ3MxSHZlU21rdlMvNm0yajBnN3JFaGV4MjFOWDM0ckUzR1grU2oyTmZLL1VXWWZ6clhlaEhQSGFkZlo5anM3S0RHTWVNNFBFaXZBNFp2RXJIK1VjOWY5R2dsNDlWMjBMTVRiRHFLbkE1R296NmRMSytlWHdQZ3dtVjAxd0R2TGMvMXJkUjdyYThQZFEvOWx0eWZ0MjVPY2MzN2wvV3BSSTNBY2dyR2dlRTlDOWxlVlpYdXdFZisrc0NkQlh6UDBCUHo2QzNGNTltblArWlVGMUhHNTdEazFYdHE3TXRhOEMvVlQyYzgydkxmaEw1blo0TWt2SkRZYko3NkhoZlBQTzlsUTNVZk94a3luYXdxYjVYV1BLdXI5VkZIbCs0ZVdtZmN2MUdSbkN0OC9NeDZ2TWQ2VmplTHRjMTE2TU4wU25Xc3VvQVB1MmRmV2NxVFd0YWJPcStkNk93cEt1WDFCZHh5SVIrVXdPVlkzTU1COXJpTGtqQjFkajVvTHdLdW44NUpVeWNiOUlVbk9NWDAzV3ROTnNLVUZieEd1Zi94aFBzYjU4KzRpRlVHRDFLbVBUTFZuUGN3Qlg1M0JoelZGSzJSb3NaaDkybm1sUFBqYlFSNXFaV3dmYjhZOU5jeCtOQXZuZTNRWmZQVjF5UFRKWDdhUHEyNlV0cUdGQmQyalAyVWFub1hmTEozZ2Z0MXovVFBPc0lyKzMxRDNrT3VnV3YyVWErTkpmWHlLSEJGNTRqNnpNUDlrRmdEdGJ3Q2YrZk4vNTE1OHhtdUtCdTl2c2hkVDAyTTNXZnlkTnlpTWNKM0Q0M1gzbXYrR2JPSW5OTXd1M0xBWnhxN3lZbHhCZks4dlRXQTJER3NXWC9JYXJpeGN6a08weWlKREpMenpScGZtd3lXblAvdml0ZHhQRER0ZmRRdjQxZXBSL2JUYk9MNlVOc011N21uczlWNllaaGVaOGZtWEhIWUdxMlIxaFoxUGRRdWZiaXVHZk50NVd1WTZYQTZNZXoxbWZUKzV2SHQ0SHNXMVZ1am41dkhmYlB6SG9HZWdIU3RWQjliK3BtK1E3L2drLzI2a3R4bkRjL0pja3djSXErQXZ6SEJwNXM4SjNwVzVNOTk5K1lhVzB4N3FNS1BlRGpYcDhMUDIxUlZ5Sy9JSHVxU3RaTjdVQXlNUkgrZEhtRHZUSkxSajlmNTFXY2p2VllqdDcxQjN1ZzBNRXI3Uk5UYncwZkh1TjkxNjRQcTFwSHdLM3VzSDMydU5YdkdrM2Z6V2xkZDU5aEI3aVAvTkh1Rk9IbUJ0Vi9qRCt0RHdMRlJuL3V6bVp1Y1ZqL3Q4L291MWYwUFJhNEszMHUxVkZQbkhiZXNoUVRIV0Y2alh4by9TMmVMdHppcnViNHljSzQveTEwbHNkbGlzL1haNlBVRFhySFVHdjdNMnRYL2pUVkxYdnZtMXZwa2Mrb1NMb0wzN3BjT3cyODZzYS9OWnBPME14OTI5Uk51V2NCMzlwY0w3Z1V5RzA5S2MvQm5yQTJnbC9uR01SZW1zeGlZUmhyUmVvRnhKRVhQanE5UDhQUDdHSTlLZmVZajkybm11MUVNV2xodVd3bGNpdG5LNTVkUGQrUDhrbXVld24wNDU2bGFLcDdUdW9EVWREbGVCcTc5eHRxV24vc2cwNEV6RE5YdlBmU1FTekVIVi9FUDVKbHp2QS8vanE0ZW82VU5YQ2VKdUZCNDFuZkZpL0hQQlc1d0F3MlNOVTZUVTJCUUR2RzVaaVo1bHNYY0FGRk1Mdk5wK3ZzMUVvQWozWE9lZ2diYUVxLzVlK0c2QTdQVEtzN3FTQXhIM29EckhGem9FMVZ6SzJITkpHK3doOFpNcy9DZVdremdmLy9samowdnpvRm9nck5nZWhMT1UyZ2VLY2VmZXJ3VTFoSHoycUpyU013U1NjeThzK1pJRnJudEp0aS9DZklzRlM5S0htNEs1ZHdML1g4ZXl4S0k5WDNoZ3k2Ykh6VEdTajRJSzBqT2h2clBtOGQzc3lkbTdJVjdST0w1a3VwZzYyclVmOWt4WGlJOTQ1Yk9ybnArcHNkSU05WWNrOHAxVTNsZnVQTGNhcVQ1TTFJQU95MmpnMzY1ZGw1QmQrWldIS1VZRjVJUHhvQnQrN3YxQ0NqWHNNR1pzZDc3Q1gzdm1XOEcxK0NJYWV5cld0dFNIazdiZ1JIRndOMnQ3SnNwc0M2eFJJMDNuT2l2a1RjNkFCNndjdjRKUFQvdWkxZjVXdTVGZUs4OUtxdHBVMUZiYnZuei9sdTVhVEx6Sk1yeDA3bkc1Smp5RFQ2NDlvL09kYTdqWkY5d2JCRFRqWVI4bkhFWlB2aHN5ZDY2aUV0Zjd1TG4yTGNTOUg0bmJWUXB2WC9KejVPb01TbVAwbjl1dkw0cU5WS3VQTzhMM1pQT0RrM1VUZUMyazJGWFgwV3VHdU81Q2oweTM3VTJFS3RjZGV0NzFvZDlZWmxuOVpHdXgzMXF6TTQ4MUp3c1NwMkZYZVpvNU91NC9PL0NaNTlxK3NCWjB3clRSSWxBeHgzdHd6bWJqL1gxamUrZTZYaDA4M00yb0p3RzBOTkJucUg2N3ZGR2ZmbWhUc2hIZTByU3kxRU9JeHlhemc2WnlRNnBKSTlwSjNlNTl3WjRBNnh4R28xSnJvTE8vTzU0dnlNVS9YRmFNN0E0czhPWnZzRmFlMGxxQjNKdmtlbGtZWGJnUG5tY3J3clA0bTFDWjlpRm1uS1BVOEYzelBHd04vMGZCQjlsWGNMbFo3cUtsL1lhUTgrZmF2a1hPTFF6MEwzb2M3NEYzT2ZZYjMwWUN5djVFWmQ1QXR2bmhwV2dPZlBOeWtBUFNNeG5oRFoza1o4azVTMVJoL3NxTSsrc2xUTkx6ZWJ1ejMzL3BCN2RyM0srOTI5cmRWOWlLWmh1ZTZHZkZMZ284VnZKT3o3WDZvWStGOHplQzNySnpqYnMyeC8zeGJtbkxhdFZPWjhMK3JSYSs1M1VySjg1SjBnOS9PSDVlMWxIakRGd0p0bS91MVpDK1dmZ1pVVnltblpCVHdjMGJnYjlpT213TVk3MzVIRGJHOTQwZG04VFBRbVgxcDd4cmVLb3E4K3gyWGtQTW4zOVlZOUN0ZzluR2d2YzBwV2FXdXlWODdDeGErL0RmbEVEbFBiNUMzWG5GOTkxZGxIZlV2R2t2Y1paSjBabTV4QUJ4Nmk5ajh3TEhTMFNMdzl3djFsdGhqWDFFTkU0RFBwUnc3bituZFRwZUduRG1ScVE5K1g5MHlyOW1qZ3lxWWMwaTNFN25IWVVkajZDbDdLdkdTcFp1NnllcFhwNXNJYmJPd3k0VklqcjBPTmx2ZHgzaXZQa2VuOHlaMjVkUDNHMmpxcDdyWmZjWS9xK29sYjhJbkJSaWp3cndaUURBWDRhRitkYmw1OEo5dW5PZnVQTmZPWEFFOXhaRE16ak9telpQTzdza0JjV3p2L0RETGtHMXpuOUY4VzlITmo1SlRQTGh6NlkwRWpsejJYUXRZYUIyMTRNTmVqdnpTVXdRQmR6RWFZcmwwWHBkQnU1YmFhcHFGTDloUDdMRjliZnJsaS9kQjhqdDVFWGt3NTdqODR3OHRqcXhjeGZQZHdNekU2THJGMXNPcWN3eTU5L0hWNEpxUkhmM0Z3ZkVtTHRuSHBxZ21aY1dvMi9yT2tQZkZsL3NQVXdUWjAwOStrbU1WemcwTlk4UDJkbjB6TE1TajZpVWpnSGVaM1NwbGl2aG5nSVdmM3R6K0w4NVhVWmFzN2xaYlI4bStrNS9KMit3d0Y0VERtTitHQ1drbXg5RjNpTnBkb0hkS0pONDUxNlQ5RFBIM2IxeEdlYTlJUCtGdTc1VU5yVGZyb3ArVHpNRHd6M0NmaXVEdlhITWs1bk1aSGtzQnZVL1Q2UDE0TVpUcDNXWVA2MGJIQmZEMkhxMEJwK29xcGNsMnpvVXAyNzhMU2lXSU54bGFaWFowRjlKc2VQdzh2MjFEMmlmTEx6TXlsNWcxbHhFZmNtWXVnczBuTDl2OGlqZldURThHQ1VINnp2VVpmRWVKVThWNFhWc1R2MlhPT3l2OHVZMW8vOWx4bHVPWW84VHJiSCt0K1dDdHFSZEE1OVg3L2V5L3M2d3ByTi9FUHpPTXpxenl2M0xOZmN3UzFIQXYvUHJxOThYMlhPai9wNFhaZ0ZNUDZFUE03dVUvakNRVmMzV2E1UXpPVU92bWV2aXRxRS9IZGRyRGMybnlsZ0g0cmV6WFYrQjlRNHc2V2RZRS9md0J4a1NUSDBSVCtMVU4yMmNNdjZpVHdyR3FZMGR2MlJrWHdOTWIxTlp4M21PTFlkMDcyTkI0YkF4WlBYdERsT2gvVXF5SFdDanRwUS9yN1h5Q1UrZ3c5dXdQRzRzODVFWFQrUFQxK3YxTHo3RHJrTVlNbms2b1lidmEvY28wblVmMjBWazN0T01UQThGeTl5V2Vxc0daaWRjNXpRY0E1YTZtc1c0MDdJSS91dHFHOEhkVEhqVUxEelRackRDTEdZWXF6VERqa2pZajhGcmdMWk05c2FlNk9tVGtSVDNZTm1PRTZaSGx2NXRiQWU2MmlueWVFNUcrenIrK3huUFVPdVNtcW1SVU1OQWVyajN2MjRYNDR6ZlVGeFZsUEtrU3Y0RFV2eCtkTk9oaWRRTSt0UTIwdWN1US9oS01yV0FBeHZXYk1YQmoxQU52Y3N4QStVUUQrcGNtN1pvRjRzOWFiYU1qVkRqRXltejU0YW0ybnQyclQrR1ZDdjdvTGVnQ3V2RTFqYmI3bjh6TzcvK2RMYWpGZThuSVVPQlRrTEFyT1hqVjc5TDArcmJscm9sZko1VlJ5bW8xWGdvUVQ0SU10RUlmblJ2Ym1vc3YyQm10cGF3dVBwb2JXWHdURmVOdmNWb1RscFN2ZjJJSjhCbm1QRm9MZk12QWczeUJNMUcrd1ZFcE9oLzlmWE54d25CLzJyRlBnM3VWNkk2V2pJZlNwb2NkbXhuRDRHK0VIeW1Id0t3TitoT2w3Vzd6UEo0UjgreVlmTGtPcy84dlByYVlvMjZXSEp6ZmxxYVl2VzU0b0F2eXVPK2s0bXN4OHZaM0dGOXhmOWNwa2ZQbDM3ekZlNDBKZjFQZXM5TUJOTlRnOUdlSGVTbkVXQkhuTGYyYkUrY1V3MXpRcWVIWDA3QTU1dlg5OWpNM2wvbStqdlpNMXpMVUZKSC9YSzg3U3hCcEhiSm5udnUyemY4cXBHYWY0WjV4d1lGamM2bThBZHRRV25HSFRJbkpaMGZpMjBXWVVlRTUrUGJiQTI0bk1vRmFmSEpHVDZWUnk3RUtWT3h2cGZ1NXI3czVyWFV1S2tqMDZSNjJTTnRaeDZ5U2xzT1lEWDUrdjJ0YVVuZUpIMFNIM0Qva2J4aStZMmVYUGhXcVZyc2xCTGxsaHEzdkFKRHEyVWQvYnR2aGp5UmlmZmpaS1BzTnI1WG9YN0JIWG1KNTV4blJpOFJaNjl3bHJ6ZmZMcU9rcGdkaWlId3h6dDRabk0xWi9JVzJ3S3o1VDY1dmN0VXV2c2ZNbHpzYWduZjBVclNPUlJGS2RBWTJEZ09vdEhyZ2UrNWhydkNSclBTM3VDYzRNcFR5bWZYZkVZd3pqRTB2ZkwxeUNYU0tuWDJCUnc0VXdmVFhtajNocjVYa3owL3JTcnE2SG1aSU5lMG52a3ZTdXM2VTlvSVlqUE9JL0xNVHRyV2Y5UjVJZ0hyQjNYZm10Um84ZG5xZER2cC9uY0tYQWo4UEpqbUFKSlRlMVB4TjdhZVV1Kzl1Vm5ZM0o2UTlSallOb2sxMytOVEdQRGN4WlMzeGYyYm9iY2FFM1dEczBkd0dOQTZOeEI3cC9ld3VDVjYyakdwNDU5cG04cjRnTEZtSkMxTGFQclVmTTUxY2xmRzNqclNPU1hWTGZYeUlKS0w3SUdzNGtlY05EaU1FMjRGeGw4RjhvOXd6YysxWC9QUFJTMFJPRitFa1hNTi9oNzVQN3dvRldQdFRhcHdWcUJtWkExRXVkWUtzZ0hlSzNjOHQyRTk3SG1WWFBCQXNkbk5wNEluTkU2TXVNOTVUSVg5R0pOT251a1hweFdBbnM5VllFM2YwYzhUQm1MYzJyWVcwaUxPa044RmhuQi9LZkF5NWs1WnJ3UEtVNHBqcnI2RHJseTJuU2d5K3M2TFpnTHV3S1B4L3ZaVzl3aXVmNkk3TWw5QkZnanJxVnA3ME9KZnFDMHRsSGw5VThMWGk1b1RUSERJZWNMZnNlYWV2QTlheDFxTWxwT2VXN0J0SWZQL2ZaT1hJZVZjdGtmaVJtQi9GOSt6bklaYTBFenE0RFhMT0s4dUM3b1dSNEZlbFYxNWgvZ0NWVFNCMXUrRkdlTWdLT2pHSVhwakdtaWJuRUxzTzR3eHh3K2ZGNlY3K0hQekcwbnBwRmhscmRlMW40a3o0V1pCZk14by90UCt0bFJYWTAyalRrbER4L0FQMUlmV05Ba1M2THNxZjVjc282T0RtQld4cDlaZDVaZDRQbVFhNkdldDhrQ0FXWVRyVG1mbCttbnlNNTZCRjZQblFVN3BFMUxhdzI3SFJVdng5dmNmL2pwb1Znb1dpdlJPdTR6YTZ2QW5lRi9tK2Q0MWJOWTV6NUJyS3UxdHN4a1J6MWwyKys0N3l3QTMyakNHY3J6aWQzajU3bDBYdkNwKzhRK294RFR6bkVqT1c2RzZ1elVXVmVpRnkrOEVNaGU3RHZrUHExOHFDbnBIdWN6SVlxcmFlL1pETExHUGF6ZnZ4SjdVMHQyZFdiaW4zbG1qZWI5bjhSUzFNVVhDcjBVY2wrK1NWOVhqYmx4UTd3aHd4bVJNKzR6YTc2Z0xWYWE0MW90d1EvYkFENlBuZkc0WmN0ckNSZCtZKzUzUjlmOHc4L2xmclVYd3MyYXYrU0ZrTmNkTEMrN21HdFREbjh0N0JXcEV5R0hldXk5YUlLUFNHVHh0T0o4a255OU5EYmlQd2hQc2ZJOWF3dHppMGExVnA0L25tdlNBSzV0dVpnaE0wbFI2bVFJZXBpd1Z5bldYMDYzOExMVzdPcHJuSTQya1V0cm1haGN3MUc5WFk2UGtzaHg2dWFCZGJCWERUQlg1MXdVcHMxdVpHZ3NoVmZlUnd6Ykl0VUhQL04yZVRrTnBPK1hyTys3WEY5T21RVjVEWEdYWGcvbnE0WUsrTWpWNUFreERTdHYxUE05T3o3RE0rY1ladERRRnB5aVhjanhSVlcrTG5TdGdpNHkxUjNxVWYwUmIwR3hyTG1HRnNsbjN6azNCWERrSlQ4T1Vsc0pYOWliejF1dXAvQjNjRWZxNG8xcllEbnI2eXJLYTlvKzByTlRxdTZUMDJxc2s1dkpuMEdmMTJoRXBxUDRicks1ZmU1Yzg4Sms3NE82NDJVMm1kb24xdE1XZUZYdzlXVGNBN3drTlN2b2phZTVMcXFUaFdrbkM3TkRCUllCcmJGMnBMTmw2TjFFY1ppMjF6aU4rSGNtcFA0czhobkN2clZITFN2RzBOOEJ6YUhidlRWSkRzRVZ6akhKNjNySXMrUEFQWWkvK3luVlZoYzZOMVJMZ2V4SmtlOHd2Mm9wbkEyN0ZuTHRxd0E0TkZTWGxmYUU3UVQwRGJvNmNQdEJhMURyWktCM2tQMnRYc0FmZXFnV2UzNWNxNG5ycDUzanpZYVBpVEZyMVBBYUp0TWl0M2lrTUsyUW9wZFRWc0IyUVp3ay8xMjNYelBzNnFkSThLWG9uaGw2K1ZrK25Pc2ozQ0xubEJxL1RmUTVtakFlcXh5L3BIWWRFSUFuNHF4aFB6elpJZE41S2p4M2NaM2dYMmgyVGdIM29xVmFEekhQb2FTZWY0TWNxcTYvSU5NY1dzdmkxeTd2QWJ5M2lOTUZmUDA1RGpEM0Z6SG92UnJMNmg3ekh0MWpubit0L3RobHovV0gwUElRMXk5eWwrTGNlNXZqVGtoZVpjeHhTN0xXYjlTeitpL2lwTlNidjlmc1NjbHFVdGVmMWRmcVFWM0J3TlBlVUg2ZXNQNFMwN1RuNXkrTG40ODVTN0xJUFNZTmYvK0V2TGZ3K3kyYi8yWXpVbjNQV29TcHNjWVBpdW1SNlR3MVBjc2Q4dDVpM3krZkVlUXpvWElQLzdiZXlKVTFVWmkvNXhqUEhJOVJpQldBZWRraE53SGZsT0hmWGp0VTlyL0lhK0JNckg0ZG5CdjM4K09xd1RQL2RIL0xkRkpFZlVycjFmNlZ1dSs2SVhMK2dnWU83NmNHcnAwVXZwdm1scDUrd1AyRTk2dTR2dGtYcnRQTmNvNmlCdllHZU04NTl5NGp1YXZ2V2Nxd3E0K2R4VWpVRzc1bkpaVTFQZGVOTHZpVEI5NEE5RnA5cHNXVGE5SVhlazZUM091L3FwOGsyVjlvZ3V1cDlpWC90QjRCYUZURDdLOXVQVnFOQytLNGk2amtoWWRhVGh5bWRrWnEyYk02a3oyUFFxMTU5dHpBbDV2RTYvNUxzWmUvRDFPYjl4SGR3TzFzT0ZlSzFhcWU3MWs3dU1hcTJzeXdFdGpML1Bjc0YweGp2RlR6ejhhT2JnSE9aUWtjWnRwN2hib3cyZm5hVVVWVkdySk5hOTllam1YSjhTM0ZNMHZYOHV0L0FteEZwQmtaNks3ZXZTNU5GZzNQMzNwWUFNb3AyTlhSLzVDZTE1dkhKRXFkVGNQck1QbmVlUVVlMEtGWW80SzNXK0Rad2hzTk5QMWsrZ08xdmJJVWNrNm1rVGVTbmVlMHlINTR6UDFrWitIM3orbjFGR2Y1NU16SjhWdjA3OXd2eHhjOFRQdUUzS05zdlEvOU0rYUY5cjA0M3djdldlb0I4VEM5aUxxeitvWVlsRm9lWlgvZGpQTFg0SEJEbmRKd2paN1Azc1c4dllBNVluNnZCZTJXTnRQS1FIdmNkMGdPalY4YzVWL1N2bm1lcnJ4TktLN3VySTZQS2U4cVdtSHQrS2hhU3drOGV5UEhhN2xXc3lRS05vVm4vU2t3TzJTL2xWODN6M1ZMNkJuL2dOcXJScTArbk9qcnFocDlPTkUzeUVNSnJuNmQ1THBVWmhHOVYvK2hkUWZEUmRYTUl5ZHUreEFCcnFvMGF6eHhqMG1TQnpBdFArcFowSTN5M2l6NXQ0cG5HV3FqRlhMVldNcno5M016Q1l2K3ZpdDR2Yjd3VW9Wemh1NWh6bEcyRTVRYUt1NlBKZnFCUHNQT2tuczJ2dmQ4a2M0Qm1MZFh3NXhJMmp1UDR1VnM2dlZWNEt1eWExdUdXZTZQUjNOOVhxZTEyNzZyYmdiZEdIZ2dRcWU0UDNvUFRHZnJUeGFiZ2Vuc2ZLMno0QjZHMUNzdnh6WG5PQW5BNmxKdEZsbk1Jdk10QTl6eWRSdzQ5MytDZUYzd0dTUC9WcXdyMmJYYXB3ZkY3VWYzK0lyUDZ6SDVwS1FQeGtkMUJ1eEhvK2lIRWExUXJwbkY4TzYwOTRmblBMNkExbXdpdXg2b0p0NERjbnBOVHNkdFdPNVZTT1pXVlY1enBjOFgrMUFXWHhaNG81TnNyanFjNkNwZWpwTG8yOS9jUDZSZXFwVm5OT2o0LzhlZTBlejMxTzBOOXNUN0dFN0gyR0RRZldndnlINHFhUVJUWEF6WHptQzltWnMrYVhLNmJCL090K3dKY24ybTdVdTVKVGl2STNtUGlQcUl6Nk1UeC9LRXBsSE5MYTdkRTVIWGRLMWZXOHZQczVwb3RjalZjWEx6S3puTjFqcDEyMS9hRTgyUVIvdlV0ZmFJWVNWTTQxamtNZ3gzWE9obEZUenUwMlEvYkluM2xIVFFxKzRibjkwQ1I0dStuM3FYYVowdHljR0ZiLzNOR1ZZZG42T09HbFZ3ZTYvY2ozMVU5cUdDV1R0T25jV2dUM1VpMmVmZVV5dnIzZGNhWW5wbGZHOUI2MzcwbnVOK294WE85SzN2TFdhUko3eEJhS3g1WDgxOHQ5M21YSFBVVlVsY3BQejVic3k1cjZudk9adW91OWdNK3FCM0szcmV0TGZiU2NsOXhDWm92b0ltRVY0bWU1eE9kNE5la25MdlVTbDlDcEh6SGtxYzJ6RHRiTUNQdkdYSGIxUlRnT3FaU09RMHlHMnIrRlhLaC9tVmN1TnRDOHZ3MU5rMXkvZzJUL3ZPSEpzU2VwZzFjd2RmTzY3SlhwMnkvSDFpR3FlZ0VmWjV0QWxjWnhkeFBkTmVISWZhTE84Vkc2UEJlS0prbzFjZjhDZkYzTHJ3bkdUeXl4K2g2ZXdtMC9Gc3JIWElQbnVIWEJZOEVxQ2V5bnkzdmNDYUltcVM0ZDIxMGRpMTlsOGVxTGNzdnFPb2Z4dFRUekt1aDBQTytVNEx6L24xQTFhUzQxMktHaGVrUnRZQ0YzSVU4UDBKdk1Fc01qcy9FV2l2V0V3L08xRUdmVkpUY2c0aG14M21NNHUyMUI1TXYwS2NDT2ZBVS8vaXUxUHV2NmhnYlp1UU9wS2NGVytwUVRYZjJCb01jNzNjQmM3dXk2Tys5RzczcGZSZ0FyZGQ5UFYvRFA3Sk5aNG03Rm9HSC9wUi9mMTY3cWhGempxOWtaNjd6ZDQ3TUk5cnpEUU1JSGVBZFVMV2NaVGhsbk1BZmV3MGo5ZHlucVp3VHdyNXI3NUJycEZobUwxL2hmZ0RIaWRrTGZOelpxN3JsRE52YkFiZEZYa0dpcS9GMUI5cXVaQjZ6c2lMbFR0N08yeDlMeTZzdDRFNmt1b0pxR3U4T0NZNGpaVGcrMnIyTW41SW42WHNvLzcreTNLZXRsaVQ2YVZjNHlKM0ZxeEhaNFVhekpjVDN0L3lKL29LZEI5Z3prbXhSNUgyTlBOVFp5WHI4Y0RqSGRPRVd1UDVBZnByVXkyT1E1SXZta3dUbk5ib002enhucCsrRDVkMmpMc1E3N1BBamRaNGZ0ZThKYi9lYnpKNUMvUlZKRjViOTF6dHJKRTUrdTY3eDQyZkd1OUI2NUhuYThleWU2WHZta1Y5SjhOemZYK0Y3M0l0NTFpSHJaR0t2TUZ1MEtOZSsyejJreUhYWG9mME5jNTBzZmdDdm5lc24zamxzMkZkOGJ4WFpoMDVqbVh4L05rbk5haG5yNlBjei82ZDRTS1dmSTJ5MlVEeVM4UXFzcmI3ZGhLbXBIWjZXcmxhYi91V3FOaWZxRjlldWtwN09OOXN2Y25xeS9QcjE3MnI5TFp1MnR1K3ZYL2IvakZwLy9ubjR0dlA0V24xVCt0ZElhOVpQS2Ivb01adlBUWWZtWC9UUnZKcnZMcG12eE8zaHQvSHNEV2FCbjFySDduUnFrbThrL05qME1lK056bzVaa3pPNTJYQWRXUk5SME9lMVM3Nmo0Y3AzUWZnSDFaZWl3V05BZ2YyR3RVWUtPZXU1RXoydFJIb2pJQkhrd2sxM0R2a3JlQkI5M1dHTk5Ba2tOUHo0SGtyNEZPb3BpU0p3US9RdmpxUWV3VGNtR1kxd2Jqdy9oazI2VFVpVTh4dm9KN092YnVuSko2Y3dsYTBEMVA3Skt0YlhxaGJ4UFBnSHZnSWZEazdMUktyL0tXMWoxb3NMNE82L21sTE1Zc3crMytXNUkvM0E1bDVpY2hsclQzV2pvbnZWdllxRStSWnAwZXVkK1RDdllaK2g1L0hlMUxMbk1mdUE5YnlYckRRSTgvckh2SWFmZHBiekppWGJzYm1ZK2VmUStPMDJWa3czYXJrYmFMUDN6eXl4K1UxWlBPOGd1YlF2bWJzeURQMzNXU2JjNjNCZXhIVzA2Tjl5YVltNkptZWtIdGtITG9TNXZYYS9hVjlSZmxjaEhuOFVML054K2xSRlhycHI1L3g1Q2oyNVBONUU5TnpPMXNUOHZvOVo3V3Q5aUt0Y1FLelU0WFVoWC9NOVRjNGk4bFo2eWdyTjFQam9iYzZERitUNkRuWjV2Ly85ZXZpMFhvNVpCKzhtc1ljdWNjNnVsV2Y5QVA0dkg3TEZiekVIdldPc1o4Nkc5RDVPOXNIdWZkd2pWbE4rYmQ2UlQ3RXNLdkg1TXprZlhnOE9kOWo5ZGJVMlQyY3ZVajFUSnByeGpSNXo2VzNCb3F4bVN6a2ZTUVlCeW5YTldaNmNNVm5jaWl0U2VvSlorMnI1NmdDazZWaU9PUGlPTXhpd0hBT2s4NmZSWjlwVC8yNkh2U1BYd2ZkZU9WN0w2dFFjelpvM2libnk0dnZXZ251djZ6bE5ZSDhsSnpiYituMDZ1Y012ai9OWHJxTG1uMHBDYStjdjZrdkZiTGVPR0FXRytaZmtXdHRBbmMwWnY1aW9CVUorbGJGL0llZTNZSUxORER0dlRTUEVtcjYrRVRPWU1penlQdGNaVGN3bkJQbEREaGJWdjh6RGV6cnRkelkwUzA1UFhuZVUvMy8yZnZUSnJXVmJBMFUvaXRFOVJ0eDNodnRBWW1pYkRtaUkyNkJRYUFDYktEUWRIYkhDVTJGVktTRUdvbEJkUFIvdjVFck16VXdpaXJLOXQ3dDgrSDBkcUVobGNNYW4vV3NYeUtPV3RBekQwM0I2ajBMNW5ETUdjenZVMnYxKzRlRXN3LzZmSEwxWHcvamFQVTlHZjVYeDE5cFRQUWwrM3VNYld2c1V3QmZQcWszZ0Rnb2tXVXM5cm9HSEZtR05SdXRERjVlU3FVNDZCc0pmZ2V6TjNza3YxTXpSQVQ5aVVuZUQzcGxJdkJ4K0RyNkhUdjk1V0tud08wOVZ1cEVEbTVmM0o5RE1oR1RkNW0vWXhINVBNWDJrRm16bUkxQ1pXMHJIeGN0aFRPemZYa0pOWnN0bWc5UElJYTJLOHRqVFlrUmxiZXBydmdWWTJFOWJyMzh6c1dObmh3eWU1dktQNjRnSzN0SStQdXdDWEd5OENINS9GRzYvNi9lczV6bHIxOGlFK1hKYkozbkRLQng5UXdubWNzQjBMelNlbXJWNUdlakhBLzd0aXU2VmJ2VDJIN3pQcStnYjZIYVgySzliaVYxNUlqdDJCSTNxT2NMU1psYXFRdXhUdURmajBYWjFjVXl2UmtPMURPb0EyVE5YS1JCenJqaG1wM0JxaXNPWEN1UXdnenZEVEk5NVlQcU5jdnh6bUJmaldIbnNsdzJxMHNkRUl3UTRPN2FzMjViUXFZaVZQVXhKMFBNd210OHpYTGQ5TnBTKzMrQWJIeW1TL2hBV0U3Wm9wemdlVkE5MTFRNnJ0MlQ4K2R5RnF0cXRPbDkxWkluZFRPR25vWGlKSVk1ODJhenEySTBMdUJZTXhWaGR0SVd2UWl2dVdlejhKcXlDWFdLM1RvakYrT3V5Q0dyTm5CMUhuOG5zelVJdHhEME5HQzlTNGgrV0puK3BrNy96V1I1YUNYVWJqbG5Gd1Z5aE0vR1E5Ni84dGx6WmxQSjA2YlVEM0paZlBuN1kzVXFjV1JjVWpLRGZ4ZnVEOGh2RCtmdEFWL3lHbHRERGRGRFo0Qk1VVnRTTzYyTW43VXpUeERUcjVrMWFXWWxHVjR4NVozblI2amJRbHRTUzN5T3k1NXlSNUQ0bTkvenVaVXVUc2gzVjdOblNFbmo4MVB6M2pYRTlqWWRmeTYyL0RBbXZ6TS9NaGVuTHY5ZDZacXVkMzAxV2d0TllyclpYcWMycWtqR1BGWUhLNmd2TzRjUFluNDIvUTQ0RCtONzRmdjRQc2c5SXlCK2RtdWUvMmFONHQzSTl6WUtQbmpSbmppdjE1NDY2Mmx4UG1Wa0JmM3c5RjRxeGlCTUhzMjA2c0ExeFkybktZTkZpb3ZBYThPTjVwWXZjRG8vemJEZmpFT1E1TEJMNTNQWjJhSGZTdmJZMTZyUWJkcTVITGdGMzlRZEYySVRLME1aUFEvNWRtU0trcXZ4TVptNzgvbXl3dHdXYzB1emt6R09QS2NyM3RjRld6VlpFeXhKcXJQV0tWNkZ5cGdNSTVYdHN4SThKajkySDRJTlBFTkxlajRnSm5UZXRzbkxMY0JYZHJIdTFOVXVpU2tWNUNMejlXWjcrelNMR1p4WWg4NkEwM21iOUtLazJOY0xlOHVlemM5UGFuSUFYSENpUEpzUTdHeXU1cHppYlZtLzkzeU5XVGEyYllxbEVPdklUakw3amRhV3VuWU9mNWpMd3l4MHRWRk5PVHRiQkhmYUZWTmUxelA0aFpRL0pqU0RRUld3Qll4N0RPekIrcXFMeDZHMEtmNjB1eFBucVYrejF3clRkVytJb1Nqb2FzalBRaStIRG90cHBYTjdSL05PckhkVURERUdzSmZ1NTVUcm45VUhocjBzM3dsOFB6bStReHJISU91b0tmVTY2NlZ6VVgxYnRwNFI0VGpjckJ6c2d6STdCZXF4WmhBSDBYMGhPYzl4Q253MFMxc3AwN09rT3AyUW5tbXpzWEpiQnB0VHlnWWl1SndHcC9tYnMzR2szM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWDMzalgzM2pYMzNqWFh3VHYraHZiK1J2YitSdmIrUnZiK1J2YitSdmIrUnZiK1J2YmVUVnM1MDcvNUF0N0hNakFBeXR2UjZxVW1EV0o5Y1BhYXJ5TFRLVkY1WUdFVE5MSENsbUJ0TEtnNzNMYVUrUk12cncxTlJXMHRYaTAxSE15VkU5N0pseUJmL2tpL2YwRE9hM1R0UkU0Vzl5RXBqKzVkdDg3MHFOQUhYeTMxVkZrS0hXMDA2dGlvYXNvOVc4Y3RZSDk2d3hEUzNvVUZmc1paRDNuWEN0cFBFeXF3cmRlTTlmRE1jOVByL2JQNVJ4UDlXdmMydGl1dzc0ODJLL0NxaXR1WE11M1QvdmNwZGVhalhId1NQZnloUnpCZEI0NDFyc2g0MDdPelZzNkQ2eVhSODhQdHlaL1crcGNzSHovdHlUdG8xTXpSUEFYcTZ5SDVka1l4QVh6a2U4L2R4bisrejZRZlFSeUVteE5HcU1wOXN1VGtCN0lXMDNaYkF1OXFwdFNTMWNia1ZsRE1aWmxQVjYrMWFEMzBDVEdkb3ZCbi9lSERGSFkybTJDTjdKOUliSVZEblZGOEVtd1BsN1p2RHpyZXJmQlg3Z1hZaTN0RTNpcGZHYzk5bW9Nbzl0SVRGNktkSVZMKzFYcTRtZmFJMUNLVEg2d3lITmk5ODdaS3pVWlltZlE2NG4xc0daOU1DbEdGODYvQjdHUXhCa3pidjd1WDdsM0pmWVpGcVlvdVBxbC9RemEyTTZQSTVOdnozWmlvVVFIKy9LczIyTDRkNDdocWJGOGZ6QjVhZnMyUFlTeU1aSGFpdFowUlBtZlRVVmUyZ1FYOW1EeVhjcnQzZ2p0VG4rcWkyaHJpMmhacHUrWm9YQ3V6c3VaYmNqWHE1cUNscnJhblZxaWtOaFpYMDBzS3lQU042VkUzNlFYNU5QWldNcjFkaWszcDYvcG1YZHB6T3BxK0syTGVnSytJS2ZodCtPU3Zkc3VmamJkTTZYeVJaZmtscm9RVTVOaVRSM2U0ZjFvbDhrNUZyOGhOSU1SMG5rNSthWFgvcktlZElzUytPSnlmUk4veWY0MFpmcUJZTjlHRDNYVlB0NnI1Q0ljY0dPY1BxKzVaM3RPVGJHOXRadjV2aFgyM0ZBMmFLZkdvRVo2UHNwYlM1U1gwUHZYYTZoZ1kwTDhkVTM3aElFTVQzU1YxQ0padkF0NFB1cnprYndJZjZyZmY0UFhWV21MdjRub0IyS2JrWGd5SGh2VStFUTV1OWJURlR3RzZFMjNoSjRnb3JCaXZWTnAzMHJ3Q3l4Zkpub0Erb2E0eUlUNlFJaVZKYlJuOTFUMzI2SFpPZWFMbE8wMTE1Z1ppbzJzMnVrZU9hWGxON2FIbitkWDZYR0M3U2FMQjN2dTljOHJjYTU3WUtNZHlabVhPWitkMHpXbUpmcXh6S2pQZ1BjaDdVOUtyam1tNjh2cWVCWlh2SGI5NjUrdjkwcm1rL2VhaGZsT2FCNGUrK2Qxc0xsRWZXWDVnOU4rYUlsYXl2SzlWcXJUQ1luWlA3eTZkcks4Zjh6aWtZK2tWK0tvcTZtRCtZWDc1T3VoWitUMjllTzQxWXI3enhNZTVDQS96Zm92NVdwYXo2emJkWHVwWEQ0LzF6ODdXVzFsNXUrSTdiVWxia0tOSnpFSHFkYWZtalY3bWNlSFo3WGtPUXc5MUZ2cklmZ0ZvRS9rRUdvOGFVMG53LzhiK0Y2bC9teGdmNE9ITXdEeGZFTVo0VzhNOVhQMWRZQzdJbmdSVy94TU1QdFVmNlUxcS9pY2RrSlhIOXZiL0xoTlgrYnhmYnI0K1JvKzhNVjVmVk5CeXh3K2FuTkZIL3VDZlB3UDljY0R5eGM0NitMZWdtbTlaMlFvWEVockV2SjVkdlpjRmllbnRlZ1p6OEc1ZXY4cjFZSk9iVkcrdlVvc0hXcUxjbGlqNXdsL2J2OWRWSDk4U2F6K2tqcW5IOXFyRXZKUEYrNGxrclBDTm0wdTUwUnJYbG9reGtud2FMRFBpS3lUa0NHaXBkNmtkUnJuOHU1dlhyTlpwazlzdFd4ZXJseU5abm45dEpmL3ZMYWVlcXlpMXJDWUE2N2FxclRzaXNKK0w4K1dzTmFWdWpScU5yNmFQUFp4b09mbjFxckp3Rzh3b24zRFNZOThDZWtpU3VDYXRqd2U0ejA0SmoyU0R6NWJkRmRXYlJnUlhPU1o4NGFmTjJhY0hLMnA2YmVyaHFvZjE2KzBWL1ZwalArYnlaSWlCcmNkdXowMXROT2FqL0V0NEd5L2ViT1B2UUlHYmJZazJOelBkOThUVGNEWG5NT2JYUktIdXdSN1d6NWU4L280elE3MjROcTV4VDlsVFNXejMrek9qUGEvSnR3ZXBkYk1GN0N1UGZHTzhqV1VCK3BzOGxnaU9wZnRXWm9YWlg2ZU9FaDBwVjNWeDRWM2daNDRzMTQ1UEFYTHY3U1hKSytqcnlCUEJqa2FLVEZyTnJOZkFMUFJVOUN5a0xOcjJXZHdlUmZVbnBhcGhYd0ozeFRCOEJEdUluR3dNdjA2MG1yRDFIN0NjNnVMUks2Um1zVTFZTVkxWlRRejByMzVPZVU3R01vTnFkc1pJQ3ZRQ2I3U0grNDloOGhIcUlzaVhESHFiS29GQ05hcFRJM0ZWV3NmWDV6THdldlJKZmdpWlZCbDlhRnN6eHlhVDN5dWpiSlltOUsxam1YamN1bjFnR20xYWcxWDQ4djFtbjc3MnNaZDMwc3JWZWRjd0xQbTZ4YmJVWnpXbW94RE0vdnYyVnZocC9NMVY2WG1ORHMvZGRkc1g5aUQvTVcxaTRmcWRuTzFib0NYSWozZ3lWbUhXbWVDdjh2VnIwSHNtK0pZU280MWhCaTVzb21JTDAvdytUdG5aRm0ySnVsbHRZcVg5Q0svTUg5eWhkckVYUXlnam1WSWZzNkxlNHh3d1BsQzlUd2ZjNHFYemVNVG4xUStkNFpsNFluaVlZdVl2ZHplZUJnZndBUG5meTlUUzNNV04xeU1lL1MzM1Y4bDdsSEV5bDZJSFpuc1lJT2hMcXJaV0pwRnV3RjBtZW5MSWNRdGdCZXRVRXR6eGtkNGZhMWhMcmIyVStKcHhmcUU2VXB0M240czFBakt0QlpHUHVTemNQYUROMXYwdHVkcTF2OFNjVGlTVzdoMEgxS2V0UnpISU10UjRQM0JZbkFSNFc5SHpGOG1NVi9QUHBjSHVXNU5ZRW03N09JYTFRdHJBUDhTL20wUmUzMmh2L1VEYXZ5d0w0eHRZMFhMNWYrRUpNMUxjZXpkbkd2d0UvWWVLcE4veTZwZlhGYWQ3Vkd4ditmazhXTU9xMkhXcEZEbjBaTHc4YlVCRzhIcWZKaGZXZkM3cjlKNzRnSmNRYjQrNC9sQ1hPbkw2eEVQeFluTzJiVEZlQVp3d1E2bkUxK096ZG9JOVdSNHo3TEFSNXRlVzZiT2NDL3VxRG50YWx5czgrZHNaOXVLQnMrUzhMUlRBL2t3SHY0b1hBYlVBNzBjby9TYU9zSWQvaEdxazAxVjN0ck5ocWVQaWUyUFpTSGg0eFdXWm1kRy81M0RSdEI4MWduY0RLblZLWEtNc0RyQmtQS0dGR3JFYUgwVTVRK3dRdkx2d3YzVVhqaVowMzFoM2VET3ZPUnE5VjVUUDNkUkhaaVNyemZLeHhsSlRWRlgzYThqUERML1A3eE84QlgxYnRtZTJLMnBDb3I2OTZTUHQzOHZmTlBEdU54NnYzMWQ0R1YxbzhXYTJ6MnUwa056VmVCb0xQdmRPN1lad3lteE9yZG9seXM1eDU5ZHJLTWRuc3ovL29oOXRGTzN1RitIVjZ4alBHbno3dGFxTXQva1FOMWZxcXNPMTZGMjB2b2pwTlVrZEJ6TGZCbUhJS3YzbTFCc0VHQWIxRUhLZFozaisyTzFUZFBjdGNVNk1BVWx0TzlDMU8wTVZsWUFQSkNlTTZiNjNpUDFYNlkvaUd5U3krSE1RRUs2THllNlVuOCt0WjdaTzlkWXBxd3NmakkxZUhsdE54dSs1UXN4Mk9rZENkaytXdG5ZTnlUanp2QlVuWUZyS2pUK042WWM4UlNEUmJCWlExYXJRREIzdkx6VVZZbllabWtOM0JHYjRheVBkN3pPa24wWHE2T3c2ZCs3YmJyT3piU1hXZHIvQXNZcEN0ekpXQjdoZTU1cDZzanRuY2hmbFk2NXN6eVVNbXJZNS9EL0IzQndoQU5VbmczVllkWUhKUDFHTzgxekFXWVkyOC9LdVg0TmVkdzkzbk9UMkJaUnJGL1JEODd2Z1l2ektpMGJtYjZjVUQ1dThBR3NRRWE1ZXNkMDN4bWlFT2tNU3lUbTdqc2ZFeTFiZDNrUk55eWNxOHZYdUVmNnJnQzJNYkdWQ2RoNnhYVnVyS0F1VmRYUmpueTU5dmpyNTdFSWg4YVBXTDB6akkyZFRhbldKOC9FZGc4dkpEYkJ6YmRwL3dtSUpaeXZBVWRMcTRQbEpNWGNrQjQybEVkeEFuSkt5K3BvcDdvb1BOdFF6M1V1bjFDZTgrZkMvb01YY1VSZmd4ZW5WUDFQZWZ4UFZsdCtZaS8zeG95ZkdHVFRxZXRBaHgzM1U4cmxXVXJGeTE0VHEram9LN01qeC9xRXhDK1A3b3Y5L2ErWS9JWXpGZm1yS2JaRHN4aGYzWm8xQ2ZCcEpKZlRQNGhUN3JZYnlyRFdqNDdQa1QwM1NHd2pJZm5XRFNMNmxXRFo4L24xWXpycmJCeXM1UDU0MjNVNDVYc2YzWmR4dHpOWTY0WDQ1NUhuVUZ5Qy9uVSt0VHNTeDNTZVZSdXRMSi9ZNDhXL3k1N2x5MXV6SmlkYW9ZNHhyYm0vNjNaaW9Ubjl4ejl1L3ZQdTN6ZUI0VHMzWDI2c2hSMTkzQnBPRUMrVy9nZHYvbi9zdjAzRG1pM0QySWhtMFlmRThOSE51eHZiaUkyYkx6ZTljVFZ1K3UyMUlldklDZ1loYlJ1MU5oVDUxaGJsSlpTdEJQMmxzWFczUFIrdGVqVnQwL1RqMFBTSGQ5M1dnTU9mWU1vU3NuaUJzL3dCR29teWJ5aDFRcEU3RFdOZEhibTYySzVxSUNZYWhGNXFOMVFoRGxabU1NSXVmcVNyM1JpcjhaNFBvV2ZQVmxBRVVIQjRkMjZNSFczZGUrNXVlOC8zRHd4YThNMXIzR2xna2t1Y3FRQ0VrTE02STlmaTQyMHZDRjF3WHdJNXhzOXFCckIwc0MwSnJjbjlIVUM5ODlkNDkrejQwTzFMeXVTK2VRMGpmYytFdnFlTjN4UFI3d0VLaDk3cGErTSszcHIwdVd1ekl5ZWFzaTZNZ2JoODh0b1cyMXVEMFNOMkJuTjh0QjhMNDhKYk1RVDMxVmJ2MlhXaDZkdWNLYmFUNC9PQ3g5dllhcndBUitzeGwvWUZVNmJENXB1bGthdDc4QUZEcVZkMVZmcEtSRkdXYnU2TkcvK3llSUc0bDEvbjB4Nlo3NldtREdEdFUzRkExT2xkdDlWK0pudG1maWJzVnAwYXdXQkYwZ0xUdTI2elRzcUxmQ0tHRGp5MytQY2o0dWJBZUt1YU91S3NwTDdHcm1SbXBxWjdiYmp6OTlManBVZDRtYnJqKzg4ZXNKVDh4ZVAyT1dTTGJlSkcrSm1KTG1OVFd4MVVOWVZiSDVpajRNQjM0R2ZROTZmajR2dEtPN0pFMTJYcEswYWJrUk5SSzB1VWwwTzVJY25QaDZrN3prTVpqNTZ2cWFZUzJDNEp6emVRNWJlcnhEVDdQSVh6a2pRNGk1UlVKZmg3elJxQlpPWEM5U3ZhTWd4VVExZGs1NkcvN0xaR3lCVGxLamExd0xYRDV5NkI5Z1hQaEpJWlZYZnBGRWlvdEk0STdUNjVYeWN0V3RoNVpHM0pBRHFDelNyTFMxWHBOdmVlcmNsemlMcFNVMDNScTdyYWhUSVgwc1pRRDAwZmJRMXN5dVpWN2NuMmhBM1hFcEhDU2p2M1hhS3lvWWRHWTlMS25rUGFCcUpsbGlaSTVRU1UrekhxSVdweWhDUmtCT3VCekdERTZBbVptOHhVNVVHemVVSmJHZ0RVVVJRNFV4eVNrbGRmVGdpbDRXQ2w4L1hRZ1JKYVN2V2k5bk13UWdpdmJTR01FWXl3dWV1YXpBMmpZWVZEN3lVdEZTVmtrUElzQ0h0b3ZCQ1lQcnFEVWxicTloODBlMXJjeXZLeE8xWDN6ZTE4YW5SR1ZhdlR2K3NsUW1Db3cweVg4b09WcVhDYzZhT3FNeGFBTXNIeWtXZmpQUkwwVnpxa0o5Y3JpMGRCVDJrbkd1OWkxK0haN3NpSlBoWmNTNXpGZEM2V01LY0JsaW5ENTd6cHNQZHRaOHl0WTNRQlplSEhZeDdLSFNnc25yNkRoYUxHaFgyQVpTUjFONlgyaEFNWU1oMzNoTzBidGpmd2IydjgrM0c2NmNhanJrbzhnZUJ5cmpOdWhLYXYwL0puN1BLUjFpeGtUOGhMdmROWVlkMUZ6V1ZXZmdlbUYyMGRCMmFmVGtOcmgxc0ZOcjZ5MWlhYVA1bmFLcEdaK3NGVVZVTXlQWHc5aDh6V3dMV090TGQ4VklSRUoyTmZmZk1hYzdzeldsdmIrYXJIMjZIZHJDKytkZnBMUS9tODBuZ2hObFY1YWFpak91eWpBTHVJRW1lTFFtSWx3a3hYZFdRMmhhMmhXTEdtU3M4R2hMd0dWVnVWVUk5dnI0MHhoL2NiVDFvdUNrc3JxY2Q2YzBBcHBqaXdjNnpqWnZMaFZKaVk2WjREc3VaMGVxdVQyV05uM0o0bWthdU5DZFlGazFvRGFVbVdzaVZoZXBtVjRyaGRZdWZzejNXSnRxN01WaWxkQnQyaXVvVFpNaDVyMGRxdTV1VDh6T1Rsb3pRdnA5dXBWYWREYWhNZVRmKzBKVVRjaXNuUlp6eUthSHZNM1lVU1h4NGRmMzRMNi92QjR2ajdkV1Q1eUQ4V2ZzRFBkNVQ2T1pxR0U2bld0QXk3ckp2Y29DVjZXVm9mUXNwN3JZaWp6TjJ0SStJNkM5V3VLTjltZHZxaDl3SEViWnkzTmZSbUEyejdQRnlWdHM3b0U1dURVcnlKN2NoazN4TWNwVC9ZZ1lnTTE4ZG9FcTdYWnFYY09rQkpBb2Q5eERhdks4UFM2WTJoc29uTW1pMmJ3Y0Mxb2J4dGd5RGxQODdaYkIwSldlTEd4YnBBcThtSjVRUEZCY2dXQ2ljNFRoR1FsazNnOVlBelNkcGJOVytuTXM5YVV0MFMybHhmZHFtKzJ0b2l3dXV4MVZUOWlBd3YyMG9xdGYzS3p3azkxN2xTYzJtVWI1Zk5mdStNVmpBMzVJd3oyektGd2gvZnArbHpsN29LTkJtRWlvQ1Z1dkp0UnZ0UjFaUVltVjdEMHhVZDdKajh1aHlsYnloQTRpTzh2OXllb3R2TzFoV2tNNkcxVStGTnpaZDkvRjVaYlFRVzl2RWVTNS83SmhtL0xGdWluV2pLQ0dYekpyTzVZT3ZFU28zU2I5NHBIVG02MXlpTkM1ZStRMFJMcXpaQ21uSXNERnd1Tks3eGJjNDZXaVp4WVArUTZ4bmx5ck5aazJhRWNnVlNaRzdxNXpSSjY2OWM2Mis0WjVMcXpXTXBzNVAwRUVUdmtIS3loK010dUxIdUdIR21lRnczcGV0OFhIKzB6SnE5MUd1U3E1OTR6c1NYdDlnV092YWNVbnVQRjVhNmp4SlRPWjVPMnJjQkJpdlQxMFBMNTdETW9XVmlMYkJ0WVR4alFvMW1LSFVPU2tLREhFVVBVRXBNcGhOeDQ1cCsvYlV5S0RCVUhja1h5S0FSajNoZHhqSUkyOGM3OGppRDVaSjR5TGpSTkVYaDJjaFJMMWkxa1dzRkoxb0ZGcW1OUUNjVG1ybDJWUnNEQlNGcEo1Kzg2cnRERXpVaVRSbVVwNjlwb2VXRTZocGRsQ01TT3FaeWQxZjNpQkxTZldLakU4b2xNai8wK3VNNmljcHZxZGFQcU0zQTAvQjlXcnBsaUcwZXkyY3phU1FtTHpENHZHZldSdk5qY3JkVTZhTzRDVzIvdkN4NUZCRVAxTE1Ld0QveU50TFVDdVNsU1h5Nm1hMkNiWkNQZFFDTUFGTFp4OU04dnFHUU5qRzBCWGVOdFVFa09yc2RXTDZNWHZlOXRCUyt2STM0M2ZKUllDaTNVMU5FTVpTNGRvcDZOWk9mck5STTJGSWJjbVVTWDM5clkzdU94cmFQMDI1Qy9Hblg5cHphUElGSXlCUFV3bjZ6cGtvcFhBTnN4eCtzZDhFdWFqZVE1V05mdmJ4dE55bmVsMEVIT29RcUlDM0RHaGRzT2J5SFNJbHhRdHBVbkNyZk82Uy8rby8zNjZNK2xTOGtwdEt1RXVxKzRiWi81RHBUYWQ4YUNvZjlMM2plTVh2Y1VPcWhxY3J4Y2VxVmNsU0JsaS96aGtyeUdSZk1MN3NuMHlsc2pzVTZzbmtDNTJSMkRZM0J1VGFsdDROOHpuRjR5ZDYrSlBzYTI4akg3QUpzTDNHdS9YV09yNjBlaFgrTFhHajZLTVkyeEZHS2tWUytvNlV0eW9HdUhpckRhbXdOc1oxYzRtOWtOQnFFMm92dXQ1eHUyeUNOUWh5Z1BhZ3YwTlpydVJMa1ZIOGZMeW13ZVRkTXFZbjROdEZ0dnBDOGx2SU05S01pdWRZNVN0Tjl1ZGJDWjB6ejI5dTAvSWEwSEp5bHBUWXNadEdzdDA1RGo4cVh4dnpwUzFmS1FibG51Ymw5SWRYZWFjaERiOXh3dGRwaGVQM1pOcFl2Z0ludmxJSzZ1YmhKbnZhZk0vME5ZaTJEdTJJaDFrWGlIczNHVnlyTHNhNDdHdS9aZ1h5eWI0VXlmeVd4NFZsU3NwNUtWUkp6Z3YvbUJuWFQ3d2ZxZmxzUk90N1oyZTlpN3lHNUczTEdjMjJTUEIxMEVhRVZ1MlRjM3grclU1UGZ6Q1k3ZjVjOHJkZ1dnc2hXQW5NbmtOS1ZLWTRlYVpzZEdNOHh5RE4rMWtPemZlaTdBZlphL051OThIM2NPUHRzYkxmYm5VT3k1WGljUWhiYlc0TmpPZEpjL0xVanJYUnNEOWY2ZWNnbWxyV2dxeWxzcXFxcGc4VytyQ2tCYjZUcmhlMmswdmI5S2FxVVZ2WThHcnZyNkVvZDhvcVVEcFZRMHlsNmZjZC9JWFJ6WUN0QzdKclJtMVlKaFJ6RWVqMWRzVjNUdTUwT0M3RXRlWTNQSWRQYlpyNXRRTWRPREh4ZWo5dlBaSjRoN24zR1R6b0ZxU0YyWTJ4MUxvamJxU01zLzlkMnM3RzBGYzRqcFFPa1ZCT3ZKOWFUWTEvd3JPUjJPb1pTa2pwQXRTeENDKzRENWFzSVZEUEhkUjFRd2NySlVmcWlIWHZqYUtsMk9WdmlHbkc2WjVQbjFwRDN6Y1dUcU0yVjN3dFZreGNXUGE4aG5tcnBWb2kxUWRsVFk0NWxTbnErYWdDZFpjOG45TUMrdkRiRjlyTitQT1pVbGtMM2RHejl3dkkwSXVmcThuZ3l2SkJxTFg4bVJ5RlFDdmsyWjZpRHVaNUN4ZXQ1djVuSm1hMUdXa3U0WmtuS29MTTJpaWpWYmZGaXU2dnBrQmhDSmhkNWRKZlBPZWcrSWlYUm9JTkduS2sydHIxbUduODhBNFVkckV5U1I2WDVlSkJiTTEwWmNYbEtzTk8yWEVtNy9WTHFjOUNqSTdBelRrTkREOFl3bHpxaHJrQkZXUEl0UGhjVXI0SDhuWGdhYlhOSWFDWE9RR1NYWnBLZFVZMG5lQUpUa1YwenpSTUx5elBVYWVXaHplTEF0ZFhqY2FneitjMnZtZ3BVQ2lTSDJKbmw0eXdrWHQ4WnVRWXZMNjlBNnp0bXVlNXo5TDhhN3lLOUkwZjZtZFpyNStLNDdMcVJLTlJNbjhUT3o0K1J5TVhybkdzb2U3bFFMc0U5VS9BbEdQeWZRR2paT1hadHNlMXA2Z0RsS1d4WTdPK0NWaXhyMisrdkNqS2kwMWhadFZHQTkzMlByNjhBc3YyRGZiVWZTUjJncTI1VlYrcmI4NjB4RDhTeDgvZnVsRWROUkdGcmkzYWl5NFBSWTdPQm5NNEltUlRqU01xOFQ4VXU5LzN4di9RYStFS2lLeWd3THl3dEg3SDd2SjB5R3JHOU5HdWpPZURhZHVLbDNjNW9aZkpSR2NyZEZGZDNKVXJBOEhSN2xQTDJ6dTQzWFNqM0pUTVlWS0hVazlMYjVXS25FQS9PeFU2eFRaV0Q5T2NvbFlibjZCVnYwemdWdVRlTmE5Y0licTY5MEpYYlpiY2xBTzQ2aDQvTThoUFhhMmtXNllwZWZhekoxUXZucXMvdXk5cmwyZk9NVHB6NjlCMTVxeXZEdkI5YXhFZ2ZmOThLU2lZZ0g0Rjk4MkcrWFNLMlBXYUcybDlwZlB2WkVDZC81VFpZVVBwMTZkb1FldG9EWldYcHV0aWtOVjV0U0VvZ09vM2p1YzZMNlNxQjJ1RUVIdVZvQ3d0Mkh6bDNIWW5EdHBlZXR0Rm1jYUo4KzVQc0hvdEhTNDIvR2sxcEZxcy9MWHQzV2htVmk1OENabCt4a1RVOUVXTlF1RFBybnZrUFlPdVBPYmpuT3ExWENJYk1VS0RFNjlLMmovbDd5VnJtNGpJcGprYmN1RUI5SzdhM0ZrOW9nL0RaMDVUMStiWktCSHREWkNuQnFZWTdzdnZrUHNqbG84RFg2YW1BK2Y2UnJXWU9sRGZUKzJoY0s1OW55cFdWUFJ0aU83RUw3WUpTV3FhejgyYjdhRXQxUGNVY3lVbXhWY3p0ajZKaElYR080NytIK25GODVJbDlYcXJORk5WQmplM0Z1RkpDMjdIRjg1YUx0YWQ0THQxSGlYV1V6dko4MmVuUjkyYjd4YU8xRFFkalh2UThVT3llc0RVQXh6NDdSUzFjbW42VXhzeXZxVWZKSGtDeU5McThkTHFSM3R0c3pQQTZZSGxtSzFDZnNXVzZndmdjYldpWmxWS1huV3pEVmFUSzdWM1JiOUFDVkQxUDhYb2dKa1B1eTl1aW9lTlBjcmFuSHBwaTJ2WnhaaXZjMmtyV0tXN3ZmSm4xRldKWit6biswNjBtTHRLRmw4UzBEbE1wWVB2VFVFamNObTliMEZab0lUNjdRTE5VeUJGUU9tZFM1MWVpRmVQbm5HNGJyR3hsTSt1S0hOSXlIUVh0cGE1WnRuOGFvM2craHA3SExOcThXOGM2T01PNWdvMUlzYWkzNTJqOHpzYTR5bUVVTDhFcVhocnJLb3RkTEk5aGZCRkZSbHFMZTM4eGptQ25OZmxRbmczU2M1L0hHYVI2SVBVdDErZmJmVjR6OW5WSlM5QUxLYmN2YXVmNWF2OEw5bmErRHZ2aXMvYldzYkJ1Y2UzL2E2Z3Z5c1hHRHA0bEVjdDNRN0dYdXo2eXB1QzlEUlRNdS80RXROYzBraEoyZGc1cld0WitPTytQUWl4emRzMDQ1a1d4c2lPWVhhczJjazJvNzBTRitoNkNRODdGeDlweW9aWWlUMjllaGdZbXJRdmFxUmtvNUdDOHhuZFRCQ3gzYXQ5anU4L0d0cEovTHFkMGFWdXREZEtEMFhmN2pHOThHTnNyKzNaTDRPeG1LZ3RJZlZvUjI4QVJuemlqM05WTzE1MjlTZXpzTDBXVkl5TCtCYmJqRzhUU3l1TG9jN0VvaFZ2Wi9nc290VjRYVXp0dk01U0l1VjFxMDU3SDVMNHM5blpwKzNDZ1JqdTdYeTZQd1Yzb0kvTzZLb1c2ajVEZWFsY3ZYLzgzanNXUjlXSTRnRERMNGUvcWh0dGZZUjYzTDlKejdaVHpocldUek9Kb09lb3oxbGJjTHNieHpzdE5HcTk1WFd6dVRXaStUc2JvQ05VdE9rRmpYcDJlcGhjc1M3ZGNwaTNsYTNLdGpSbjJDV0dzOGdCQnpkbHhxdEFkbWROUFhsTi9vS3RTWXRhNmQ2K29BUTd5V01sdjVlb3Zqc1ptU3NWa2N2VEdwZXVaR00vT3VCakhKSHAwd0ZtQlJMa2ZSc2hxWmpVMzJCZTFmQUg4VGlzNUxvdFNha0RJRGNpUjNYd0ZMclBUbUd2cUpiVnJqQitIM0pmREpiSTZ2UUlQUXJlRktIV3BIRnVkVVQydFp4dWV4cHZTMkRLcExlWHJ6NGF5T1Z1amRiSytTTnk0RjlSbkRVMUt2Mys0ZmdOc3ptVzNCZlZ5Q3Vpc1lCYVJOdXFFeHZ4Y0hLMFlyemkyZmlYajFldzVYeS9FdjZYNmtINi9BbldGTG8yUlFsMWlMbCtmNG9zQS8xa2JoRmdQT3FleGF4ZTFiQ3NYYzc4OGhsSVdGL3B6WXU4cEw5Ynk2dDlkS2diL0UvQ2tyUDBrendISFRqNFBxSXZ5ekZZYmthRU15dGxTTDRqRlgyb2JkNEcvSVkycHYyUStYeE9UTHpPWHBOVmhjZzI4NlF0aU5hVmo4ejhBZjFxNjdmU2xNZnBMOEtqczJmSzZYT3o5MGxoOWVYenFTK1JHcVpqOVQ4Q3JVdDZtTExiVDBaOTdmQ0VmaVBWU0ZlcUJFbUZwWXZ1cVJGdk8wckg3aStNK2w3V1p2MW9NL3lJODY3RzFMT1FCZHRlVTVVY2VKNU4xOFYxSlk2VlB5K2k4akg2K1hDeS9QTDcxaGExTkw0clJYUVB2bXNVQzVGQXZZL2RjTTdhL0xqV0grZmh6ZWZ1a1ZKeXZYSXovNHZhdnU3R1k1NWZzL1I4VTYvOVIrTmdYeldQWm1QOVB3TXV5T0FiVStVRU5MZFNzRlZxamRTU2tpMmpiNHdjdTF0a2w1cWQwN1A4bExZa3Z5dU5lS1FkUUNrOTdtcFBsVUZzS2xyT0IvVWxicGxYTldtTjl2Qjd3RlRLaUpMNzJ5RDRjczF6Q2daeUdhemZUYjVuamI5RjhHWmxlbG44bzFacTdWRTdnWmQvTllxUWwxdS9DM0VEWmV0WEM5YUdwbExIdlh4TGJmZ0V1d3BjVFE5SERVdTFtZmxLdW9OdmM1N015QUsreXc5MXowZnFXYjJWenNaenFaSHozTHpocnlnNUdkNXhpeXJGTmxYTGNBUzlQTmZldW81ekliNVk3dU5DT1QxdXhuWkZCSlhJSWhKLzlkSzR4cG1mdDRSb3QzcldhaERUc1IxeFkwelprOSsxZ2VDaDNHbzExNVhQdmhMY1U5UEhwZHFQbDlPd2w4dUFDSCt2VmVqWGpYTCswbGpQbGFqL2tIek45QlB5WFdQWmdXZFBCOG9kaEl1VGxXZXdGYlpkQzRuQ2tGampIaHdGeVNHK21tUHE4L1pUb1NuMm1xMTNLRC9IWFhqL1dqa1orWWUzQ1NKVFhwaWpVZFdXVWszbHBIaVNyVldCOEFhVTRFekxlYnNKSjJFQ20ycWc2S1g0aHg1R1Zucm5VVDdsT0xRUEJTUTFobkJmVzBvL1pmZU5UOGdMaWozaCthcGFQcXJZb0wvTjc5U3cyaDhSaFUvN3pOQmVQZlFoZjNockF1VXJxUm14VndudTZTdXV1LzhvMWM5Q0cvRkw1L3NqYTB6TlpSSGlLOGI2TERjREcxNE9lMTVBWjk1SkI5ekh3c1hSbTBibTVvbmtpaHBYd05RVkZoWGFRMkE1UTZnSHBmZEZlT3Vwb0R1LzhDOWMzcHpMZ1V0M1JadHpVV0Y0WE1OSEl3V01RQ1Q5bW50L1FBSDhtMHlObjFndHlMeUQ3b1k4SjRUTTlJMVArM0hxZ0k2MXNkWFJwcmVrWTcxM21GNU05TG5DMlNOdnpLYmNadjZhWW5pZVFWNW5OdjlOUDVSVTFTbmpkYUV2amw5anJuM3RsY3BNdDF0S1o5UmI0VEh1VlFLNG1yNWZ1NEJ5UEc5QWVWMWVHTWNTMjFBR3l2UHU1WGVUUURIdE53SHdtR2Vlb3NLVDVSZHFXZXowbHJkL3JkWWh2ZVExSjl5aGZiNW5ZSlQ2THdCODFqQW90NkRxa25UaXBjWjlCL0UzM2hhU1VEMSt1N29QV2M2REE5T1haV0xrdGxjdUJiMTZYeVNuUlZ0WHJhOGY3MHZiQ2I3aVhjdTMyc3hwUDErcms4NzAydGhGcXBzZDZwRURmQW9ZWERuVVJlczlndTJodCtRSnZRSXRsd2pGdWdQMHFMSFNsdmlVdC82SDlaclhia1pjYTc3cW1ieU85U1Z2NzVuald5dmllcHYrWjdtWGc3THpUbEpRTHYycnlNWUljQ2E5TkhiK05wRm8vMzc1NnFhdlFGMlptWGprWFpTcnQyMGRSWHVxMTBmeWJkNThNSHJVeU1ZbllVT3E1L2c2dE40bDNYc0t6K1ZQelpOQ0xyN0Y5U1l4MFJPL0ZPcG4yOENIOGE3QlA4RDR1dGpTM2ZDR2lPRERYdmkrZGYyRXh5a2hYMmduZVo2elhsTVZQR0VZVFpGclBhelJJMzY1MjFHM084UnBVTmQ0bDNOZkJyTlE2NjZwYnZYS3NmS2VmU0pjYmxNb1BjcUU1MnlEVHQ2SFBYSC80SmprL1BEYUpmc3YwTkNmWlQ0M2pRM3Y2RjhYeEZXRkc3WlZjVy91R0Q3cDEzSmlidFVFMXJiMUtHaXVidjhXK0ZMYkZTOFhrbUx5RDl2NGVGNW9lMGRzWkJ6Smc1TnkwclRIUGFyWWJLeXNZdVNhMDlxYjg2V1d3UGlmN0ZSVjBhdmE5OTJYMEt1RUwxKyt2clZlRlVCY0hYeUgvQ2pIbHQ5U3ZnalJxRmQ0MXRUdHlRbnNmN0xici8yNko4bkk4R1U2SHZMQTBTZCs1MEtvTk9GM3RMcnN0NE0wa2ZzUzRrZWpLS0xUSU5mSmtOcnNEVGp5eFhUV2FCNThOKzRyMlBuVEw3Q05abGlUVzVsY2JONWFhT2dwdGZ6TFYxTWJhRk5FenpWMEhiSS9TUHBEb2w1QlZlRzkzUnNqeXNhOTJPNGRlU0lnenRURjMxMjlXNnowdml0WHgvTzdoOGZOS3FiWml4YWU5a3NiMXA2ZlovYUszblgrVW5xdjRtdG1iWUZCRXpuVmExSGYyN2kvQngvMVlMRVNuNFZxMXdjVEF2cGxpejE4aTd3NzNrOXk3YjZpcGc2MHN1bGcvQjBiYU4wWG1kVldxVTA0UFJQSEhjQTdBdHl2dVJlYmprVDRDRUNNWjdkbXVXQ2RUSDIwS3ZLTGlHdnYzejJDM1VuOUs1K1VxNk9oeXVCbGl0NnFqT3VzeGlHWHdCZm4vVW5WSnBML1hZR3Z6UXFLL3pDY1k1dTZmbWlMNVJsM2tRbnhXOU16L28rM1ZKeVRIVnJOWGxqL2FsamtIMkcvTCtTM3BlckFZb2U0TGtTa0tOYWp6RDZTVlhhTjJXV2NRNnZ3dDlrOVpyV0NaUGVOYVNhTmpxRytSNDI0Z1haVzJiN25mZFFYbUd2cWVhSm04cDcxRkNySjdiZktqYlkvZ3ZiSHRHVklNRFBONzhEV05TV3MydFdpdjFFTGRadlljSXFkRllXWWx4RDl6eGczUFVmRVo3NWZnM1V2ejY5U3VJRGEweHJlWGVNMDFCY1hRbTB3a1BmQ2NNZGxQVjlZSCs3MGRSQm43Y2x0ZDJTQU40bkNObFo3dHZVUHo2d0orcUx3dGtzZkNMMHZOVWNtK0R2dVljOHJoOTFqeW5vTjVyZHh6Y3YxcmFHK0xuVDF4Vy9vOU83NHQzMStYbTdmcjlpVzhoby9CNmsrRTJhUFk5blJsVXc2L21IRUdrZlBudDZQSlM5YjVoZjc3OFZoMFk2VzNOcTdteTVHVjdKK0RqSXNqdnk5dUx4bnJiZzlMRit0TWhyY3p4N3RuN0xJOXRUT0gwMzZwbUVuSkhoaFh1bWZQWjFSMTF5UTgxYm5lK09kamtHbS9kOUk3b2xwY2szVmhUMklmRE9zclc1eVdtNCtPeEptZzQ2Q2Z4QmI2UFNEaEtZOS9WTG5QWWJleitkeHR1dm4rRVZpLzlEVkZRbWFuSDVZK2QwM05wMXhRQjUvVC9Ybzc3VGRuRjhhbCtzbXZHcGV5T3JLSGJVM29zLzlDKzh0V3BNaFFCa05OSGMwaERnbDllT3FyZ3YxRGRQZFNWeER0UVRSYVFkeHBXTkx2RWQwdDFzRmdaK0g3bE9xeTIyYTVBWm4xbENONjRJZ3ZONVFiVXBsOWtNVlVmNGs0YWtIUFBEUUZxL2NzbU1NeFp6Qy9UNjNWN3g4U3pqN284OG5WZnoyTW85WDNaUGhmSFgrbE1kRVhZVHRKbmlpSExXTzVIWkJsTFBhNmhscVJqQ3R3dERKNCtXU1AxVHgrRDcrRDJaczlndk91R1NJQzdpaklnYW5kcWNseTZlVncyTDlqcHo4MmRncjV5TEZTSjNMd0piVXdiU3d2NjVLSm1MekwvQjJMeU9jcHRvZk1tc1ZzRkNwclcvbTRhSm4xUnJZUGZYbjhYTjRWeTg5ZFdSNXJTb3lvdkUxMXhhOFlDK3R4NitWM0xtNzA1SkRaMjFUK2NRVloyVVBDMzRkTmlKT0ZEOG5uajlMOWYvV2VCVjkyTE1xdUxzckpTK0lDc2pwQTFzeEZHdVJIRzY0SmZWSUhyaFZJWWNwRlFPUVgxc09FLzVQa0JVckZRZ0RUVzhqYk1veFgydGNNK21wU1RwNnFQdVprOE0rOXh0Y3NyMHV2TFZmM2gyekFnSjNYL1lVZXBaNXJLaDNYN3NuNVBUaUxWVFhhOUw1cXlaTzZJVFVDNGlTR09mTm1zNnRpMVV2d0EyZjJ1bkNhMC9Gc2Y3L1g5ZU1yY3Axa3ZCZVpYdVU0aTJIdndKOGdQUmIwWm1ObCtwczYvWGNlTDFJSzE4RDYyejNrZlFtZlBXY0dQZWpTM25jMGx2cjlzVHFWT0RJdUtabkJ2d3YzQitTM2gvTzZ6NWU4eHRaUVE4VDY1VkdicEl4UHNUTlBFTCt1bVRWcGx1OWhTUE80a01QcnR0RFc1RGV1TFo2ckwya2t0cklCbTQvTUI3ZlN4UW41N21yMkRDbHBmSDVxM3J2NWZuLzVPT3JEbVB6T2ZLWmNUTGI4ZDZWcnV0NzFTeGhmSmlLOTJkaGVaMWgvTXVheE9saVpZcnQ2bG1PTCtaVDBPK0E4ak8rRjcrUDdJUGVNZ1BpVXJYbXh4K0hnV1ZjSDlIc0xmUnJYUmQxNVhvWS9kZGJUNG56S3lBcjY0Y053WHRyZk5uazAwNm9EMXhRM1VOT1dZZ0R3Mm5DanVlVUxuTTVQczlvQ2lxVWkzMXcrZDduVEc1THNzYTlWb2R1MGMvbGVDNzZwT3k3NDRTdERHVDBQK1haa2twcENNbmZuYzBPRnVTM21VV2JobWZxSWZGL01vbDJXckFsdUl0Vlo2eFNiUVdWTWhnZks5bGs1dnFrZnVBL0IzcHVoSlQwZkVQODQ3OXZrNVJiV3lWSVg2MDVkN1pMNFNVRXVNcjltdHJkUE0vLzQyRHFVNGNLcW51RmVMTVU1ajNYLzlzSSswNjdGcDdWRGJTdVFJSGRzcGJwR1dHbzg4L09BV3dpK3ZTdnFycUVBL24wcUE1NXJmWnB6cDVQakxXcXhlOWM3L0Q0SVlocUFUZTdJUy8wVVowWXBqcVcwaDhNbDg1SHl6QjNxZFVyN21tYTlHMS9aODFsVHBKVVZqSkIrS1ljUXU2K1pyeFhOcjFXdWYwVmh2ZFlsNnI1WUwrQVJaL2wxNlAzUHNFL2REdWxaWXRZWWxuTlVya2RRaVp4YzJoUDA0aG9mK0RiTzhyR3RORmpaQlA5SCtYTFNaK2E0N0hOY1lQaU04NU9vREU3N1VXeHY3WmFjV0pEL0xIQTNFUjJDZjIrZTUxOHYyNmYrMG5wUk16ZStiOWZwMjdTeWZUbXhheExramkrdDEzbXM2Y2dLb005dFZWZHVpL1ZYcEQ2a2tMK2pkZldFSDVUV0taelZHVkRmU1hEemYra2FCckdkMk9LbVB1SGJaMnV5LytSMU5ad1pETnl6UExUN2NVbVozVWQxMlZCVHBhclpRWSthcW1NNVNmcUtIcTVUS29VTkpiMlk2OWkyWE5tY3ZMVElXbEQ1Mmw1YklyWURobGhXL21Ycm5zcmsxV2h0Zm5tZFM2N2Zxd1duc25tcStYS2dLY2R5OHBmVmFKZmlMR1Q4eWllNGNBL0VLaWtYdzZoQjYwOUlyKzhEM0EyYU9salFmVUxleGJEeHJkSEs1dXRRdHovaGdYOXhkcUkvK055c1dWTVQyMGlNQXkrSG53SmRjS0xtNWFMZVZLVnNMZHNsdG9KOVZNYWUzZmNsOVZJcHVmdmlmWDdLemo1cXg4ZTBOL3pEMmVkMEJzZ0tkSHcvNGFLais1VFlhc1NITGY1ZDlyQmRZOWJrUk9QelhJNk5yUzIycTdiYXYrdDJZcUU1L2NjL2J2N3o3dDgzZ2VFN04xOXVySVVkZmR3YVRoQXZsdjRIYi81LzdMK2pENG5obzV0M043WVJHemRmYm5yamF0ejAyMnREemtnSXNEQXpsQUlSMWRMWXV0dWVqMWE5bXJacCtuRm8rc083Ym12QTRZR2Jzb1FzWHVBc2Y0QkdvdXdiU3AyQUo2WmhyS3NqTnlNMmE1REE0MjR3VEJ5c3pHQ1VtUHdtMHRWdXJQUHlzdWVEd3ZSc0JRRUJEM2wzYm93ZGJkMTc3bTU3ei9jUGpJanZtOWU0MHdDVUpuR20ybDg2ZmhzN3JvbXRWSmVHOHZrQkJEaThzeEZZdnNCWlgrZlQzV3RTVXI5MGJQUmIyNkVMVGw0Z3gyUURFNFV5NXRFU0w2YVNQb2VEaGwzMG1qVTJQalZsZmRmdFpQZXpRNDBGcFY2VEkwM3RGbjdIOTFyOFlBVWJOUS8wQVdNb0szU21ZNHdwa1NXZWs0Mm1iTmFHMk5yUTkyODFMRkNWWEFOa1VWanJTcjB4YVNHbHp3MmVEVkdPaTZSeit3STYrN1pxcmtGVUk5TFVFUWpmbnRkb21MNUFFOW1GdFp5YU5YdHBKWTNRL2hyQlhGT2kxb2RkUjAxVDB1SkszMURrU08vMEFiQnBpdTJFS0ZrNUtUcURwMGxPTmJVUm5pbzAzeFBnblhWOFNEQU41WWFVYTVvMzB4VTlOTEdqc1ZOMFRwcERBamphWlExY1dRRTZQc0I0YlJtQWxSVXRNaVY2VUVpM2lhQ3dndjdVNGwzYTZBblBMZjRiSStpMWw0WWFZdU9HcmpPUU5hN28yQ0FJUlFndTY1QXcxNVQxMVBiYmthMU1DQURoZm40WXRBekFjeEJhVTF1cEo3b3lXT2w4UFhTd2NkWFJYYk1qSHlINGF3d1k2WXJ1Zjc3cmltN1Y3alMyMzd6UEs1MUgxWjRmM1ZwSlBUUVQ0ZG5rdWRqR2NxSXpXMm04c0FSeWwwREdUdlcyeDQrUTdjdFJyellJOVlSekxYOHd4OHBEcTJHSGRMTENhOXRUeUZ5WUFRSG45SHh1MXExbGNzZzZMdGdQRzFUMG5PL3RnYkpGQVMyNG53SDMyVHZZZkJmMkFRbHd3QnFOUi9KZ0FvcWJqcHZ0RzdZMzREZjRIY0MyQjQyZ0NRV0VNcUNwb2RSOVNpcUJEUkhmOG9XWUZTNmIvbWh0OG1ocE0rQW9EVjRCSU5mblF1eWdrZUNvVEoyMXc4YnNrRzh2Q1JtQ2hMb2RlYTJUNE56QmE4ZktMYjQrMXBYTlYwMDk0cWkxT05wc3MrNmIyL25VNkl5cVZxZC8xMHVFd0ZDSG1mN2hCeXRUNFRqVFIxVm5qUGRSSFJzTG5nMU5DUHNyWFpSNVhWbXZMQjRGUGFXZGFMd2IycUw4Ykhldy9CQmNTNXpGc045OEtHZ0UzV1lxdzJjd0t0UitiR0NaZkNCSWY5cHdiT3pvdVV1TTVzYldFdVhuZmFQcGxCem1IdkU5ZVJMd25jYlJhd2lXWWlOdkRNQnJiSnpraTZPUjAybXNMUDV3TWdRYnBwUzgrVUFEcmhMazByQUc5ZXFrTmtwMHBSM2orU3B2U0dkNmNLVEMrWDYwUVQ5d2NKNE82UitwMXAvcWNPMFFBT2ZHQ1VCeTZjQ2NMNnhzTUVUYjZ3c2QwYWJKQzFXOFR6VDFQaHV2Mko3cG5Wd1FVYmtsQko1VUxwOGI5NFdCbTJlOFB0aUpzUHlMbTI1L3pkK2IyMk9QdWpKSWRDQitRbFZqVjM2SUExSTg3d1BRREoxdnF0Sjk2ems0WDd5My8rMERTT1NRUURSbitxTUlDdG5KOTZjZ2ExcGdCWTNVTEwvdW1sY2lnYkZGWVcwb2c2SGx5NzZoVGk4a3F4aXRMQkU5VHpvUzBuMTBtMXUzcXE3VVhRaDJwcjhKZmxaMFErNDdCMkxCZHIybXloSFZDZE51TUtqYWlvUjZYbmY1K21iUVpadDA3RGwxUktlcUVxK1BzVTZJbDlqZTdBRkIzV1ptYll2TzFFN3laMlhWUnNSdktOMkVJYnNuTDN1THNwWVNCZEJpUEFEbVBrWUZQOE1VaFdkTjJjRHZ4NTFoZTY3ajgwR0lYNWF2YU42UkZlOC9sbTdFWUtSKzFDUmYrRFJZbWI0ZTZqVVNVRDhraHdrUndPM1VVQWRiVzNtOUhHYlB1VkpBbXhaYVNvL0VYcDVjbUdoQVc2c21Jd3NSdjZtUUpLS0ZrVGtkN05sS2ZXYUtoQVFUN251T3pnU3pzYjE4ejRKZ2xJanFPcklGa3FrWGtrdmxpcGpUYitteFJpRk1IalJKNFhGT2p2OUo1UUdLTmNWR2s0NGNtZTBCMG1vU09rN0tjWWlJaTNOMVhoN2F5aVppdXBPQlpDMzh6R1pqeS9RbmJWTHk0Z2JlRjg3aDhhQ3dXRWQyeDE1WmZsVDZPM00yNkRkZEhkWE1tclE0S2d1ejV4LzcxcEtOU3RKejI4VXljNmhzUWswZFNKUFRTZE9TamVUTGdidjJpME1nQ1F3K2VrK1Zsd1pmWDluOGJhejdDSm5pYVB2Tkkwblp3MDF4Mm9uZEV2enlOakZldzlGM1BVZUl6ZnhLc0NYVnhwckd5MWlDYVdrb24xZnduaWEzMHArajA0Vi9oUUlWR3JpbWpZTmUwL3pIRmpmbG05KzNSLzFKc21heWI2dXJ3NmdyY3E3QnA3RVdWaVEvbFdXcG55ZmMwa1U1TVVpU0IzemRFd0ZtL0p4TUwwUHg0b1Q1bXEvZG8vUjhqNzZkc2lsZUV1ZytYY1MwbjF5azhZTEU5aWV4cmRRWHBpL1VUSTlqY2JVN1NzaDh5RmJnTGZIMkpiSkFtYlJ1ODc1Wll0WmNiRnVtZ0N0R3RrNEtVeHNSRkJCaDNaaUxlOUlZNy9wNFFUWUFYSjZOSmxsREtHUlJSd1VDUXJNamIyM3hDdjRmditHZ1VkaHNJSTNhWjRxRUQvaFFiQnpES21wTmdnTHhFZ1Z0amhBVXB0T21hbWtqb3pLRjBiVG9Ed2pCd0NhcmsxaWQrSGxKRzZzQThKVVJPMHc2MHNvNWFrUCs3S1Frbks5YjUwTGJoSDRUSWZua2hXZWoxdWUrZVo5WGhpaHM3YS9oMnF4QlBDVHBkZ1lyalkrM0EyVjYxMHNFMkRmZmdzYktDb2JuUUI5NTBzUkVWMFlRYTlUU29qMUd4SEg3NTlOQlo5OTNKWmxDQUVMY29YTjJLSUVLMTBLRDJNM0s5TzE4TEh2SHJxQmtEeEQ3RXlKVFRJdmhHZkhmTVhEY2dZVG9lVnZ6R3ZOK1dKWTNpSzJxREl2ekI4VCtFZ1UzRi83T2FVRXV4cDJiVjZzMmN1Mk9qTi85NldrNEx5UUQvWG5neGZPRkYwdy9Hc2haeExzNXdHN1NHR0s5cWF1anVhNUNVNStJNkx0NlFFQ1pRSEwxcUN2WTdoZWVyVVFBR1FxSlk1NWJtVDdDNDhYN2Uya3FRMElRZ2UvenBaWEp4OXZlTkNUNU5tcFA5OGI1ZkIzN052S2VuSnlOMlRpb1Avck5ySUllZG0xUlNHUmVTSXhDTVJuRU5KTnZYaVBXMU9sVUMyYlRoNEpkTTVzK1lGMGpwMk5mV1FnSU9XYjRPeDhJMEhSTnpuYmJnM2g3MDczVEZQa0ppQ0g5TnY3R0p4T0tROUJTTHdDYUlaNTExLzBxRjJ3UGt4V2VlNDFQRmcveGx0RHV6TzZ3UERIVVVhang3ZWdwTHhkRkVsTS9WbkJzMWVUWVZOcUo4emd2TnZRUXMzbWhUWmFYWmdMRVpUTmRsVDQ1ak95eE9ZcG80ZTR5WHpEYzdYQUNBVkxGbjdyTjIrbVR5dUY3a09rUHAwL3FEdEhGdnE1clpRVHdGT2dROUtjR0x5TUx3UFQxSlJETU5odWVyUTZKSGt6SnI3SHVHb1RFRG9BWVJkU0ZSbGFrQUljMnNJendlU25tRnFwVFRka2dLNkI1V1ZrS2RkNnRXdFdOcS9IeGpweDkwYjVJRE1XZTI1M0JreW0ybnlFbmtNeW0zNzM3QWpnWDcvTnYzajFuRnRhUUZ1bHY1MU9uTmtEUU1FRWQxYjk1RGF5L3FvWXljTTFPZms2UDVNUnpqYmRNaFhPdFlIYkg3SWQwbkY2Uk9MamJscHJEU1grS2Z6Y1Z0R1ZOcEF6bGR1clVvcW5FeHBiVVNZNjcxbkExZmxKbWpSdTZyeU90Tmlxc01heGxLd01DOTJxUXg2MDdYa1pzbTkrYlVxMC9OVVVoWUkzM0tFZ2MyL1VRMjk4WjkvSDFucEI5UC9MYnNIY0thNks2YSt1WjVQVlZubHluMWdqNDJLSC8rMzBzaVpxQ0lsMFplay9rM0c4T3JPdW1MeGJXaVoyZHUyNG4zZ0s1cEE4eHRhbk50eE1UMi9HMUY2NXIycGdIbjcrZE16cHVDRStrWWVFbko3bWZNWm5TOHdzK0cxeGpKUTMyWFE5bEdxM0NtRW1oSXhTVk9RcjgyNmZQd0xZa1p4SVpuUkxzTWoxellxd1EyOWRGdVVySXB6UDdxRGR1dUZoWDJ4UXZNU1E1cHBhdTJJbW03QlJkaVBLdDFhRzRDRmtnZXc0SnBObXRHcFAvZmF4NkkxRU9MTDg5K3d1dTVlRjVPUmlYYkUwMVhvZ3RVVmlTWEF6S05SaG96NXd4V2VOdUsxeHAzZzlmWDRrMVFyT3Erc3FhWWR2dW9Id0dYVXZ6ams4RS9DZC9vaUJBb1R0TFNmZXhyRGkxMXRzLzJWcm5teUNsYzBVSTJvSEVZYTRwR3lqNDY0cnV5dDRGZ08rZjdRa2x5STVNVWVCc1VqZzBOWDA1cEkzcG9BRXNOTVZRaGxNVHdPeXBERCs2bGhOZkRxREJnSStRVmNYWHJ3K3Q0ZWZkM0xhdFZPZllkdExIeEpZaURleEhUN292RTVKVVRxaWFlRjA3TWJhcE9iTXpGSjQ4aWU3UjBXZXk1aFB2U1k0MkE0V3pIOGI3Z0Qrc2wzdlBrK21EOTZMM3VkL0gwck9tRE9ZZ1F3NitoOWwzcmJLNnZxYXBFdGc5TDdYdlRFV2d4V213N3E0cGFpVFdCOStEYld3NUpabTFmRnJvSU83SGtnNDFSRWxKdWJNbXl2QU1VMm1IWmpCeURhV2V4dEpZWEFYbVozdzdmZlRsV3RaRXFMN05GUjU3MUU5Ym1uNEJlTHByeDMrRlJpaXRPdEtWMFZZV2hkV2pLajhiQjJYL2dEUEhEYzhaMzg4MVgrQk1meGgybTI1bytnTW9kR0pyYlBueUV0dUxLZzlOTHJETnVWVnJJM3lHSTJYYlg1dHlOWHdZMy8rOSsvVytsRndBRE1wTFpVSlRjdE5tUzZKOHEvRXkwa1ZLU2tESHlZaUx2KzNKQm1sbFEyRW5KM1NuODNQeDBoeXdHUEtPa2FiY0VxeFlqV0VPU0RGSXoydDhwMmUvYUxzUkhlRm10dDNKOHc5angzdDZyQTZhdW9MWFlYaFVqbWRyRXE2MFlQQms4KzJRTkV5NC96dlY2YlQ1amZSa1kxK09seE9MRTdDTi9sUFBYYlpHZU53c2J0Zm1kRlUrZ0JrN2JGZWxaMUtVSTAyRnhsalRzVklId2tXTG4weDdZNDQxL29uVGIwL3lOak5nS09FY0VrSnJEbUY1NEl3YmthRndoV0w4dlhYaWhWaFhwSlhlUVNMeFlRNzZ5RmhPVWw4SWNHc0h6NVhla1VJOUdEMXB2SkFBQ1MzZ3BRWlB0aWhnSFdYMnQ0MVlIYzlJd2Ziai9RL1N1VFJtMVNFNEd2RE5tcnZuaUdEeG50UXE4ME5ubG85OHU1UjhiQy9OMm1pdXE5MHB4U1d1VEhHRHp3N1d4VUFRMFJWanBFT0JiSzZaQ2lOaGFvMFNROUdydzNUTzhOa25lQ2pXMUdzWDU1bzI0bFJRMGhVNTEvVGJnYTVLMnhNeWRKenpuYmZnQjUyVG40VnZ3VDR2OXNrbXhiOGpBY3RPS0VCUXNTL0hDMHVOUjVFdUN3Z0tRN08xLzFTNDc1bjdlOWNudXVRcHhZZHlMQit5N1FhYzJYK1VzNzNTdkQxb293K1VIMlMza2ZuZjJUTkYzRExlT3p2ckQzWVV3ZDNXbjdHOXhPU3JkVzVQdFFjb0xUUlBZMGxBQUJLWnZFWGpaUVNmU2VhNW4yL082aDd3dlUvRVFrQldvYkU2Nkp0OE1TL0hmR05UYWQ4KzVQWUdiWkt5MVBnSmxnT1EwN1ZVR2RsWUJvankyaGJkVHdUSFV2V29uK0E5MGJVY0ZNLzl6N1dUdms3V3V6Wk5wbmVBR05PRHBteTV1Tk9Pdlhxb0lEaGQ3elNmejI5V05tMlVBbm9WQ0xNaHY3TXlrNGF2cTlZMGsrc24vQ081SWNIWlBTeWp6OXJTbGlnazJNYkJaNVVVL294U3U4ZXBzZGc3OS9mdTgyVFo4eVJCMmJhSUxiU2ZpOEcyMGJMLzliQU5mZW85QjUrSi9aYm4rYlQvMkNnWEQ4MktoNFQ4OVlSUWVPUlNuTzdkL254d3NhWktlQi9GZ0R2dmpPYllCaHFNU1Y0Y3oyOVdGRFdpUmRCcmhsOTBXVEdPNWRGek55MS9qdkd6czNoV1JyYUg3VSt6SnVYSXF1UVEvMmI1NE85Sm84NnBzeXNoblVkYkcyUXo2RnFJNXh3NncwWm1UOHdoMWxXanhQNXRiRmZaSWNHZmt2T1Q3UWtKV1RVNXNyOVdQWjNHemtBMkV6Mk8vU2l1WFB3YUxYVmZlT2xhc1dLNG5YR1MvSEZwUCtaQTdJSVUxY0k1MytvS0kwTnArM3FxaHpQWndHd3RRKzJtYTNaQzN6WkpnMndTWDl2Rk8rVGxhbGVVNnQybW00K3ZSclErQjh0V2NwNGdqNGFlZFZtZ2piY2JUNFlvdTJabk5IZlVtSkU0dUUrZTlNMnMwc2JqYllUc3pvYU40enVXb1hwSFJ0MmdHZ0x4eU5kWHllRXJ4S1liSzZzMkNpeGYzdlpxcjQ1OTBXYURZSE9mYUtoMlFGNEg4aEw4aXpISnJSbVEzMGh6aTJ1ek5xZ0NtVU1pSEJnSHhNTHordmhaVStVdDludmxhanZGbkdqNTJnZVIxaGlRcGh1aEtXNFlYZ1VhdzJrK3RxZXhmNmF2ekk0YzUydVk5dlFCSlFDQndubC9WTVNwTVp0TzVGeW5TZlIyUG9mVG8zVnJEK1A3T1JUQWpxY2hsaTlFTm9DY0N6VmVmbUlrSXlvLzRuUlpBRnNQWWl4cUErOUxVblJLY2gxOHR6bWY5cmZhdW4vL1kzVDVUaVArbGU2Vlc2OFMrUTJRTFhBTnRVKzduZlhVNk1peHBrQmRVOHRXSlVhb2h2ZGd0STloUDBEMkJ1T2xqYXByTWlGcjRuWE9iS1lOOVVuVFVIN0Rtcnk2YVhFejRFVkhuQWxFM1p2SXJObmJudGNZMi9oYi9EYWl1aW5VK0t3cGRzbjllelp2d3ZiWnFmeEpXVm5HNHJYWnZtS3hSRUlPMWo5b0Y4Zy95aTdZYVNvdStOZU0yZW9INXUrTVRHSzZqeFh2SHR5M0pCK2JJL0RsMjV6RlQ1WWt6azhhcXVXYUI3SEd3cmtHdUxZTFRURnlPZFYwRGdCZk5JRFlHOGwxbzIyM00xZ1lhbU45TXNlNnMzZXVMcU5Zcm81bitrNllZZjhEcmxNSFZVM2gxbGlPWVo5TVo4VFRQMWMyc2JYOHBlVVN5UXR0a0YwNEI5QVFHT3FxbWMxTWNIdUFhNS9aNE51Mm9ZbUhsZHdlMnIrcGZEdTJmMHZZVW1OZGJhd3NIckFqOVpIWUJ2ejF3Unpna2YyRTk5R1J2WlBrbjYzeUk5ZFUyb0d1REttdDFDb1ZaOEQycGkyaVowM1pYRWYrWUY5RUZMWUcxQ3JPU09QQ0V2dERQelEzaC8yVEZkNTdPWDBCOWFCZ3EyU0VVQVFqS0xaREpsK2dRVzV0RU5xaWtEampkZHFRTnRWRktjNkV6bStuUCsyTk9kS0E1NVIvcThwVms2TzFvUk9xRjg3RXFYYmt4Y3BXUjg4bVQyVEdDWi9IdGRYUlNxM1JkNmxabk1xc3lWVjhCdlJIN3U5ZFJHSTVlZ3UrNHpQVGYwOHRJRmRLckVCZTI4d25VbHo3WWJ5UCtYZzdYWFh2a1daSGN0WGtPWHo5YzZhcjZIZU5Hek9ENU95cW1Sd2YzdTNwTXZiTm9Ldk81Z3VMUGxSTnJ0SmFYaHFESXVmZVZrYWgzV3hzRFVZNG44cUNOWlVkS1RkRFBuYkZmSmtUUGkvYkh5UWZOUEZsM2xEazJndHNrZ2g0Qk5UQnl2UlNUQS9nUURWbDgyU3JoT2hFNWNsNzFKcUViQjhoT3psaHB5alRINUl2TXIwR1p4SHlHbG9iU3RiaXVHMkFkVGJvZVBDUEtONk9mQS9vdnNKOWJBMndQUEZlWUt2Z016akxOekRNY3YvcndoNmgxM09XU0hBTEoyd3M3S01Ea1J6RXlsZ2RtWEs3M0NVeXlXRVhiU055emJteHNEODhSL01nZ3k4NkVDcVFxb1k2aXZSeEYwOHAzdEozbWJ2ZkpTR1VRQTcxWnZwN3pFcWN1NFFqM0xQRmRtQWwzYnR1Ty9KQTdLRXF2WS9TWkdRVUtkNDM3Mzc3YlV6dTAvSFJFTnVlS1U0OEJ2M3NnWmlURWwzUkUxMGR6THZQODJuM3ViL094Z0o4Ty9qNlQxMGYrb25oWjNxbUw5UjZqL3E4NjYzeE5TdTREMitsUkJMb002dTZ3Z0VjRnRJT3ovT3B3MElsUHNDcThEUE5kSms3a1VlbUhiNGJYTktVYWdDL3d5ZmJCTjZER2drV3RYZzViTFh2OWZDY2RORDY2TDFCbTRNU1VueHZVTHozYVp6QkE1eENLRWNpMjVoOFY4NnM3aGJoMkFGQWxHRk9JSHdYekx4ZVFmM3RqQWZQUXlJQmxQZlFlT0JiRkRTRDM3elJKeWpWVndjclc1V2VkYlZhR0M5ZVUvWk9XSi84ZDlMNVVtc3N6ZUVlZ0swd2taUkNET0g5bGkvN1kyVkkxemtIdnd5cXhXLzMwVkxqTjV3dXlnMVRYTy9zcWZUN1kxdlpWQTI4TmdRaXZQT01kbVMycVVrSjMzejdyNjYzODQyKzdGdSt2RFh3bWZpYXFRbG1JcXY0Znp2c0RHQ1Joc1VKbkE4SzJjMlZNL3BrYnZ2NWVjeXZJVmFCemZ3YUY4NXJRNnVSdnBNTStwbWVrN2RlYTk5T0RHVTBOR3Q5dXRaVFBONDFmb2FEeC9iMVB1bzJwUnArMXFDSnp3djh6aFdmUWNvTGg5ZzE4VkZBeDVmcnlZWFhLUEtBN29USUg2eEdFendmZUIwTkJlVEorbW1NbjA4Z0RLUlBJWjdyMkg0cXpxbHIrVGF5T3pCZTAwbEF4a2hVcmpYSW1RYXppczY3SEorR1BjTVlJbDJ4a2VtUFJNcWxCdmVTWjFIWVZUQk05K0dUbk4rdjBvcVluL1V0L2U1RVYwYWN4c3ZmZC82T3plaG5KbDhKVjJWOVpiZnFITjdqcWxyRjQzZzIrYzNLbWdGdk1JeUJscmw1YkUrbWMzRm83M2t2MjNzMHBaYVhMMTVoejR6cCttV3ljRjJBeTRNc1pMcWxPM040ck1yYmpMTkxLSjV2S2JCOE5KdUlBcHVYMjNSdmdid2hlOC9HOC9SMWlPY0VkTWRBTFR5RHBJNWJ0QnliN2k4OUs5R25lMWxlR25RdExkNWRXY0VRem9hcG9DWE1Wd2ZtSERnKzhaaDBsZXdwdGZpdXFxWktBYVJ4bitkVHBSWVY1TmlRN0I5SVdaR3ppRTM1Z2t6Yy9xWDJXUEtpUFNhYnZvczBMSzg3czUrNno3NzloZmRaQ3U5VzYxWjNSdDNOemdZZ09abXJOMEo2VGNJNlpxWTJKZUd2dERjSHpSZnRUY1ZRZ0srZXd2a1luMjVxRjlOMzVQY2F0VnZ6NytoSUsxT1JxNFlvYzFoM2Q1c1NaOUMxa3pweFFYOC9qWmt0Uzg5QVRRcjFkbVBGOUtRRDlrZ3IrUXZxWUlCSHFqVTlKSDBrSUNRUWtqSkZnSGlzTEcrNi9rdnR5WmZaZ3kyQWF6VWJ6MllOajMxQVMyVHY1LzNuMGZ4aC9GTnR3ODNBKzB2SjBNdGhmOHJJZnFBK2pTbktnYTdVWnlQS0owdm1GZDRURWloN0hmNEd0QnNxWitmUHZWbHIwSFVsYzJMNThzeFdCdWh4NSs4YTM0NDBzZ1ltOXIrczJ1aWJXUnQ5czVWTjFFV2NnTWVoOFVKazFpUkMzd1RmUm4yZmdJWmxtQi9UYkh6S3pSZlJwVisxd2h4bWUyZFF4ZWN1UDJaYlJGV1Q3dUhKRHB3WGFOVkVTSzBndmZsTDdOV2szL3hyNzlYVDBPLzJEQ0NISk02QmRGNWU2aTE5WmZtY1MzUkFGOGJONEcvd04vQ2xaVUV0eksyd3ByS2FmcitFOUk3OHJFOTIvdTRQWEZNY2tPOUpwRWhUQjlWSFg2ZytCbkprTmlXYjZKYkJ5aFNGaEZEcmdLempOV1hENldPSmhvMGJxVzdNeFUwOHFrdHJoYjJZMllra2pjL0xpYUhJUmIwZGpFSmIzSkQ5TlV2aEw1NHpicEFTcXZHdjRtZFBVaDNmZit5bSsvTmI1dzMySjlnUWxMcVkydHhZSDlIU1VicVdtYjR6aVd5THNIMU54ckNKSGlIMGpLcGs3TjMxay9wV2U1NmtSV2hjYVRmdGZ0SzNjbXEwVEU3bGhHN0EyU1gyMSsyeC9hVXBVclN6Vnc3NTBLUW5KNEZiUWo5Q1FzOTYrMU45SHJxZjZ0UWVtWFlEQy9SNDMwdHR5ZHRmeFpiTXgvQ2NYVm9ZTEhkbTlMek5XanZ4MFB1Q3pYbXcvSlhQOTU3bi9xNDJ1N05DMytobU4yTGxkazlvN2FVK1V4djhBWkdWWkdVbGw2UFBZeUk3STREc2NldTBMSys3MTNmenFEMjdlNTJmLzUzRjFmZS9kZDhHenM5ZGx1WnYyTVc5VjBpWkVqMStBcDd4T0dzUFJuc2xqOTBTTnNYc2lFMHhDdkVhNkNyMGd6eGxXMlF3ODg2Z3FxdjNVNzBqcDFESmg4NTlmVEQrdWJHRW5HMng2U2R2YzY2STd1WkMwOE56MmdCYnp3UWFlQ25FYXdseWxPT0U0ankyRTUyWHE0VllkWE4zbmJJWWVGNys3djRPcVVjUHhqSTMxRUhWNU8xRVU3Z25TNVZka0czaVpONXYzdGF4WE1GK0hrMVBSdERudlRaQ1ZqTXJ0YUJRdktxdU5wNnl0YXhuc0R0TzhHeGxzTkRWa1NtMWhTZUFZTXRDYUFZalpHRjd0bDBOSDhhekEyZmhrRzBqZlhMSXUzWlN3STBzUGQwdVl4dTMxcSt6T1JnY0RKOHBlZjJUNC9wa2I3N3RubDFabmY3cjdlRzg3Ty9zMGtidXhSdDJmejlzUTF5K0g1L05tcnkwYzZXNWFqTXR6Ylc2QVhkaW4rNmZwWU8rWWhCL2duSHRsanptWU1ocW1ianNZK3RWOHZhUjB2SkFpUWYwMTAzN0NHME5IcTB0VVo3OTNIallmV3JEOUo5YmIySXJtN1hHMWVYdG5zMVNsS2w3cFNhTUhzbmloSFFkVW44dUdUMnBOYngzNVNmYTBnRDdUcWRqRVg3YWwya254N3M3dHU3WnNXbHFZMjEyMEZOR2p6OTRJajJnUm1sczVOUjVPR1lEMlVyOTJjQjdqWmRudTduZ25kamkxOE94eGR4NTVsbDU1T0RKQWdxbVY4NWZBQlErU0c4Vzl1aVV4bXRTM1RscUh2VFhnU0tLNVI4SnZSYUIzbGlCdkh6VnVHYWtQQmMvcHl1MkF3M0wydUJTbWRHOW1vMzJDK20xcEQvKzc5SnJyeXh0WlhRUUJUbzV5Q0dkS0dsVm01SndjdCtXdGRINGZObXB0R2VyblRwelErL3NtZHZxNnFpS2ZUaVYzd0FWMit0a2dSM2FRRUV5VE12a0FZTzBLN05PK3EzOWszNXJYcDVkcXpSWmJVcTBiSFpEWW0xcVA3WVlSVFAyV2VWb3BuSkNRdUNCQkFwcSsrMkl4ZzVMK2JGcE9WM1JoamtseTF0blpUa3I0ZVNFbXVXalBLejFSWG9tby9aSmUzSjZlVCs1Ukh4b2N5ei9UV0g2Q09oaGtrdnpPaENQWEJoSy9SZXlzV2FwamZXdCtldkZpY3JrSEtrdkN2TjZFRDdORTZvQ2xSK3NyRURDdXJsUUx2b3lHUkYvSWkxMFNNenhYT3hsUkhKTlg5bCswSlVoYmVVeTJoWnA0aWlGKzA3cHBxbTBsNXBpSXl2b2UyWDI3N0VjZWNuOWV6Ulgzb1B5Qkd3cmJkRFAzY1BUbjdLSElRZFhnOTdaTVgzRzFrNnBFOGt6ekN6bnNRUzVwS3c5c3ZlaGJQSzdoYTlYUjNUc0RlSFY4ZFB5WndUV0xTMG5xY0dhUHRrK1dwa013cDJjM3ZOV0lFY2t6bjVTNWpkTFlBT0lyY0V4dmRZL2tiK1NtRDdMeXM3ek5uQmhuWXV3ZjRMMzNTK2h4djZQS2JaRDAydU01Y21tVGN2UVpybzZjZzFsczJYNjdiUmRQWG1kWFEzVUU1T2ZuRFBRL2xLNjRBSGFNTVRZYitWMFdaanBlQjkwWXNCaWY1ZlhsTmFqYmtFNStmSDlWdE1VUkhEbjVmSkptNEgzS25uN2xaWTIrcm82ZWpaRWVmdkwyQWRiNnkzMnhIVjhyRXZ5aXI2OHhXTjVnUDh1UVp2WFBta3JuNGhGVStxSlR1bGM1R2FRWEdYdlVPcTZuK3FmMzJaNTduNHR3MkZNcnhhNzB3THNIMXpkUHkrUHdhVDdSZVBiK0p3KzBmR2MyaE5iUXczUnkvUmxQdDVGcVBaVUhucG5SeVlQZVVuNi90ZjVTN29vMUV4L3N3SUsxbVpqcmF2ZEtZdU5YeDVybXI1S0p3NVY2ZGtRRWI5N3pVL1ZpMjhqQTk4bWwxNGVvMG5LNmRzQ2tSdXlRTnZQNnVpa0RlaWpaWkVxVTNwSjdHWVAzN1I3cm5SVkQ2L2lwMEdaSmZoYkY4Y0F2bzFmSlpmSGxQb3dSNUgxcTJDUWhsd21td24rbU5SR3VVWGJnTFI1K0dyeWRkOVFHRjVvaEhTL3pabWRFVHN2MEtLV3J1MGMycEg4aE53SzhXY2tMTnVRaFFTZ2R0TlZhYXZ5RW1mVlR1cHN6MVlIOVZmNE15bTlwK0VMbnNVSnFlMTRTdWJDdFVraloyZStKQjl5bUY1VXJlRzlNMEJXYlhENkxBZjU2MTZVOXloaUUydGdleU1yR0R3QjlkNko3emRGRkdPZGZ1R1pUUHJONjV4Sk92OGt4a0xuamRBblNkVmZLTWRSSGZ4NWNoeGxiS2g4ekg3MzNMekc3djZYeVVOTTRIVTIxcjc4ZUxKcUk2eVh0cS9OTFdibkREQlhDYUZmdVB6TTB6aU9aOWJrcGI2SGNVakhUOVl4a0pldm5GZEt3NXZEZTMrZFQ1MWFUTjRQUHM2Rjl1SHo2L0FMUTdraGZmTWFpYTYyT1YwRkhJUG5qRk1jMjYrQ0UrTnltSnZiNitsWENWbnFOYkFMY1JtZFNtaVRVMHE1M2IyV28yRmthL0ZxMzVtK3ExYmFkMDc2cjR1N05DYXQyVjFYM09EenZOUnFzMThDYi9qdHpmZlJMNVRmOXQzUXFvMVdlazF5VFZuWTJFb2JxTHowOFhUZGU1NXh2V2Fld251RGVzMUdBdFF0NC9QN01hUFJHanhwZ2Z4czhITDFoUHd1blFOMWFqRVpnL3BLTE5kei96cXljSWNHOVNmWE0vSzVXb2Z0VzhTQXJvUGZ1a1FHMHBoZTg4U2VPMEpGKzlMY0lvdFhQbUdiVVM2RFgrMVdYMWt6TXh5VHRnQnJVMFRQR21seDZwTFdPdkJ0K2JZS3Y0cWU1YStKQVNyV3pZeVF4cU1ZMm1EK2dOcnVQUFUwVUNOVHpNbEpuQU50VllQbEJMUUtLcmRQdUd2c0U1SzdIa0piWkYxcHg3K1F6L1EyZStJSHhwalR2Y0NUZGdwcWJWQzFmTmsxVDhlWlY1WW9MMS9pQTdIY01LWFBDdkYvNS95MGxGcU00aFdlMGpYbkJQQTM5UGFyN0Q3eURPSlgwREhVaGFlMFRyQXNmci9MdjNKZkIvb1k2QzZScGd6bWpGT0xVSiszdDNaR2Rmdkx5TDV2MlQ1UEJzMWZxUmJsckc2Rk5YbG96cWE5OGYzODVSUzhVQ1A5bEZJU2N5ZHBudGRuYWdqaDNUdjY5Z0hpVWtIMTRlWS8vL3pQdXh0ckhqeDUwNXN2Lzc0eFFnLy9qN09KRjhiOVlocmRmUG5mbS9mdkYwNDBSeXZuSDg3RzhFUGsvSVBqUDMyb2ZxaCs0TDd3bjRYUG4yL2dHVVpzb0RrOFpCbmFSdXgwZzloWnJBeDA4K1dHajI3KzgyNzNvUVpDOC9WN05KK0hwbUhOM2krY3FSZkZpeVQzOE5ybk82NSs4ODkzTjU1dlRKMmJMemM3UDMyTTUzTVVmZHdhemhmYldUbm92WDFuVk92YzNTZEhxRmYvMzhnMStQcmRsL3pmUHQzVjY3ZDIxYkdFVDU5NTIveDB4M0dPOGNreFBsYy9WVDhadDArY3ladlZUL3puK3FmUHQ3eHdhMWJ2UHQzZHZMdnhvbWpwTEc2KzNMaHhISDc1K0RFYnhtMzEwNmRQTis5dTVxR3pNT0w1QW4vOXdnbVJaeG5SelJmdVArOXVJbWV4OGl3bndyK2tVM1R6dDhyM3VSZkVVU1YybllxNTlGRDgzZ3NxOVBlS0VjUGZvOWdJYlBpN2F5emk2RU5sNUlUSXNKekt6alJVMWw3c1ZveUtPNC9paWhIWWxYQytpRC84RVZoR2FKZ2U4bUxQaWI3OEVWUXE3eXVlL2FWaU9ZdjR2VzhFeHRSWjRMOVd5UE8vVlA2OWNNTDVsOG9mTjNQTEszd2xtV3d5aWo5dTNsVUN3M2VLejNsWFdUbUx5SnNIWHlyVkQ5eUg2bi9JZ3hlT1lYdUJFMFZmS3Y5ZU82WTduOCtpTDVYLy9lZC9jcU5CODZVZEdMRzNjdDZIMDFlTnAvQ2tneU1pcnd6UmN1b0Y3MDFqNFJ2QmU3anROZTg5OExnVEw3ZVFaODNjK1RKeTNyTk44N3FQM252Y2laY3ZITnVMcnZMZTRwTk92Qko1c1lPUWY1V1g3ajdyeEd1ZFRld3NBZ085anh4cjRjVFJhMTY3KzZ3VHIxMFpTeFMvSitMMEtwOTg4SUVIQnJDZUwyWm9idGo1Zys0N0h2SWl4MWhZN211R2tIdk15WFUyRjQ3bEd2SHJGcGcrNU1DTGJ0N2RPSUZoSXNlKytSSXZsczY3SFVFYk8zNklqSmhJMnBOWExoZm9rQ3l2Q2ZYUGRheW5mQ1B3bnB3b3Z2bHk4Lzc5K3orQ3YxWEc4K1hDY3I1VXRvYnpNWDNQUnliYW9SdjdINEVSZWpJYjlJcjdJNWg1Z2YybE1qQjhKd29OeS9rajhKM1lzSTNZZ0NVaUg3dzFuUGZzTWZpdlJoRE1ZeVAyNWdGWnlFckZkWkQvSVhJL1loV01CL0UrbkNQUFNyNVVabzRUL2hHY0hLQVJlaWZITmladnZyZXMrVEtJanc3UUNEMzJCL2dTK0dzUUw1YittZmV6L1hxTlFlUVAwK1VqS2JWVUpVZVNYNi9pU0hJL25SeE4rbC9YR0U3NnNKZk56TzVZL2xaNWRKMktOUS9peFJ3aFoxRjU4aENLS2w1UWlWMHZxb3hCQklLVmdVMFVxdFFyUkVBdEY3QjFQeHovSW56eitTOTVUeC83aG12ZGhBSDNqZkRzTXIrblZ0bko1VTd2cHhmRHU3SGMreEdHM3E2bGQ4VFVPeWlZL3pnam12OG9hKytkTS9pT1dueXZIdFlacysrMDNmZmF0NWN5L2s1YmY2K2ZnQkltNEZFYjhMVnZQMmNJbnJBRVgvdnE4K2JnQ1h2d3RTOC9ieFNlc3dwZk80S1NwbUhCTmp4c0hMNTJKQ2N0eEVNbTR1dFgvcWlkK0Vmd3g4MHJ6YUx2K0U5UjdBU3hQRWRMMzJraXcvTlBXVWRwN09Lb3ducUJaUmVGamdWWEdwYmxSRkYvYmp0WWxJNGN3MVlXWHV4OEN5em5uL2gzZGo5NzdzTDUxOUtKWXZiUFNpV0s1d3RqNm55cGNLSjNabXJ3L3p6TkYvNlY1c2QzYk0vNDFTZWxlblpXOEJLZnNDb1dwbUY5TUpheE8xOTRXMklCelQ1SEg3ejV4NXk5Z1paUjdDeEdjK1NjM0VsNVRmNUhzRmlpTkhSamhKNjRtQzlEL0wzcFlOaGtmdkRtLzJRZnlqNjg4ci81aDlHZlY4N0N4RDhoTDRyZlZVSWp0dHgvVnY1V21RY293V09vcExja0ZRc3ZheVZ3SERzaUY3N0NxcjNXRk9XTTNXTnprdzNqOU9TazE3MnJzUC8wQW15SldVY21hdzJUdGYvQ1AyNyt1RG53L0hUTDd6NXQ2c1FIbnVLc25DQ082S3djZUJ6NWZlZFIxc0l4WW9ldDQvNUREZHYzSXJ3Q1ZFRGxaLzdBTzFZRzhtd2o5b0lwdGQwS1puMjBjd2Q0dGw4cS8xdFlsK016bDQzeVFuK2tpZjBRaTVyUW9iT2duNFQvYmNTZ2h3UHk3K25DQ09JUGI3engzbWN2L0NNd3B0T0ZNNFhIanBiSUlSNUE5clN4Z3djK1h6Q3A4NzdpNHlub0dhYURNa2xVcVJ6Y3NoL1p3NTMzOGZ4OTVwQmhyeUplTEoyemFtNS9KaHNldUcxZVZGbk1rWU45T21mbExKTDAvWm1ZZnZOWlRJL2FEejNJVXlkK1Z5a2NtbmNWMjBGTzdQeno5ZTlQWC9veGlvMTR1ZnZ1bzJjMERLTkRzanRkOElXejhxTGMrVHY0TWVsWC9FQkZocmVURjB4TDY3UDNtZXJIKzIva1BCRlZUaWZqeFB2eFpRZDIyV25sR1MzTlp5dzM2Tlk2SEZUQkU3b1g2YnBDMU9GdmxTN2VEZ2g1d2JSaUJCVm1uOU1GaXlyTjBkZm9YZjV6SXZEb1U0bk5RaXZSaDhwOWtKQURDd0lQMG1ZUk9jWmVWSEgrdGZSV0JuS0N1QkxQOFh1cC9IbVBueFI4ZU5NRnp1SWYxMTNQd2llOGFDSHpNYnEzaU5KZGVTTHpaczNWVDBidTRTK1l5VUo0OFJvQnhoOHhqUVVsL1lZeldualB6NWpjS3dqMHN5N0o4WGczRSthdjgxTENlUlJQRjA1a0xDelhXeDAwSWVGUGY2dmNWMEprQkpXRkU4NFhjVlF4S2dzbk5yekFzU3Q0Nk5pam96TFNuU01iL3g0NDZ3b2R4ZjlFTVBnUFpKai96bytURGVCZjZJTVZoRk04eW5kRlhVdzJRdlRQZHdVai9qOEhucFVGNHo1WWMzL3ZPZXpIQzU0SUFiWVA1UC9Qd3loZU9BNHl6T2lERit3OEhTNTVSd0p5Tk9GRnpQYUQ3M2pGUXJIQnY4dUZIbFBqaHc0ZzkrOWNkQ2ozVjJ6WXJvMEVQOFExNHFWMzBMb2g3c014Zyszc3lYaXQ2RGw3Tk03blhxNWwzSjYwYU9rUmVVSFE2eHF6Y1BHM24vNWk5cXRoMjBkczNvSlR5VFlId1J5ZE1PY3ZlR3VJVFc1bmZkS1ozVE84WC9ZKzA3Qm15ekEyb3RtcmZKVWpNUWdhbXo0WU5UandGR3MrWDloZWNDWktnQndqY3Q3eW1ZY0NERWJvSFpvZnN1cHY5MXBtdHYrejhyZEtQSzlZcm1QTmlJcUpYU2N6NnJGSHZRd0NzRTJ1RnVvaHI0emMrUm83RUxBeC95ZXFrQi9CVjFnNDFueGhWNHhsUFBlTjJMUG9iRVNIZHUzUjlUbXljMGpreHpkQ05vNkZZOWdWWkN5bVRtVmxvS1VUVmVaUEZjZFlJTTlaVkZJWDlSM0pETThyUkJtanVXVWdtdFU4dXJ0Zk5LampTeFk2OHhBNU1HclhxU3dqWnhIOUQ1RlBNRFlUemExWjlLN3lORjlVeU9HTHl2bnByeG5UM0xPdGQ1WGk2TlplN002WE1ZM0hMSkh6RGc4NHFSZ0xweEppeDkrK1FoQXluTnZSUnpTZmt1bWdMMHF6OTRHendlOWZPQTY4RlUvSjFuRElWcXVnK1RRcXM1dFB2UG1ZSlZjcUFHSTdJWm9uUHQ3dDJLWWdBSjU5WVhia29XWTZUOFduUHMvTkkwODRwejJ4a2VRczNqdUJIVUpHL3kyMEtSTW83OVAzN1NoWDIza3lsaWcrcmx0dEw3TG1LMmVSbkJBdjdBdVFaeDBWZnJPbDZTd0NKejVzY0t6TFJISlBvSCt1TmxFbmNrc29IMlUxd3ZCRDlrbjRSZGJjRCtlQkU4UmZTR3psYjVVSW9yVVZNeUVuQmU3SG9zd0lRNVRBZVJsQkVHWmU4YkZzeStMN2VBcnN1UlY5WERoUHpzSUpMT2RqTGt6OXdiY3J6aVpFaGhkRUZjZXczRndNKzhNUE1wS095YlJMWG5KWlZQT2lKejk1Z1lHOExmYUhpazgvcXQ2dmJNeGQwMmg4aTNrNll5WHVyL1UxN2RLMytLQ3JaTmlvMjJxUTJFcjBycEpDTVRLbC9BNmZOcHF0WGtHMkd0S2FjREZ4ZWt0N0dPY205cndldTlxckx0QnVMMzlKNE1UcitXTG1CZFBqdW9SZUEwbDZ6N21pdC9hTGhpUmViZjljTlkxOC9HR3Z5Q2FYSDlwbEQvbUZuY3ZVeXp2bFliNXBrTHNzNk9IQ1NFdXBzTURKZkQ2RDRwYko2LyszYlp0am9JY0w5czJWNHZkbE1ySG53L2d2elpNY1RzWm03M3RwSXZhSHhIZkxURjJKQTNqZHVYdGR5cTdVNUwzdGxQMmdpWHE3NmJtaXQzOXV1dmFkL3ZkNVAvYWc5Mys5V1R3VWNuakJwQlpyM2E1YUtuVHRlZjRSZXpONzE2dm04czF0anZJWjlSeGc2OXJUVnlMUG5udjdueEhEY0NFRzVPMzM1MC9HaEpRc1RIeVJoa2toNGhGRlh4NE5BZTQ5RDJBRktWYVQvT3pHY2NpUW12ajNMNVhQVmZidjJGaE1uZmc3L0pWY2R4cGNQMS9FVURBQ0gvZmlDYUNQK1hQT3dVV2xqNjg0S3krWmdjSlREODFEcml3eG00cmIyOXFodVVpdmZjRkJNTUl3eWttUHIya0U2VVVING13b2ZOZWtZbFBIa2k1Zktoek1aTHd3WW1lYTBPZkVTZWg4cVl3YzRtVlYvbFlaRDN0ZTdEQjhJbFFVekFPbnNsNTRNY2xqN0N6RklTeDBpUTNLSm84OUpUOGgrUC9RTHJxNnhETXJsZlNqNFI4RjZUZll2eHFQWXVGVEQxSmNHSmJ6M1ZsNGMzdnNXUFBBanI1VWF1bjVJSlhvZEVQM3ZHQVdmYWs4R1NqQ00yYXdqUTRMVjdIbVMyUlg1ckhyTE5aZTVGVG1LMmV4OEd5bjhqQnB0RWFEMW1Oci9IL2oxa2p1Tmx2LzkvM2I2REVicnJWY2VISFNuQWV4czRsem43NVlCdmZSWUI2TTV2UDRTd1ZRNCtsdlR4RlZJSGYxZW8ydi9LMHk5NzI0TWc4cTMwSW5HTHZlVTV4ZEd6bVdOZmZENzR2NWs0ZWMzQXZTYmJBTVlzOTN2aklEbGZ4bXpRUEFaeTN5eThFT1UyNHk4ZjhCeGN1WHlzOWdlTWtQdzFoTW84TDM0UUdEWGZ4K1o4RDRoL2Z2MHhQM2ovL2YvLy83dDYvL043anZ0OGJmNzV1dC8yZi9Xa0lqODQvREpETDdsNGRMRTNuVysvbkNtM3JCUHc3VEZlemZoYytDYVVUT1B6NnVqTVZINUpsNDhqNnlBclVQdHJsL2krL0VDOCtLM2h1MnZmakhGNkVxVlBldkllR005eDdsOVBrSEh4MTQ5Y0x3Z3ZkNEg4eVg4VCs0NnQ0bGY1Um4vZm5qNXRETlozaUlpamM1d1dwdkpjbldLeXhVOFpJS1FUZTBGM1AveSs0dmxjcVQ1eUNibVdBSGYveHV4TzZYVkNoOUNETDJoK3pDdkdyWkhWcGUxYkwvUzQvUmQ2cDdQMWNQMzB3WDhzejl1d3NjeGNZaVh1TERiVHBmUUNxeFBWVHh2U21wL2FsWVJsQ0pqWmxUcVZkOEwxaW10aC83UHp4dTBZbjNKaWFFK2Zqb09nYUszZTNlcnptem9mRDNvalRsaTc4K0dSNWFMcHhIZCtGRTdoelpYeXBjY1VhUXQzSUNKNHJJSjczbFFPbG1UMGRha0NWcE1md0x4b0h2VGE0MWpHSXBaRFpMdnJlM0Q3RkM5ZWVMQkt1d2FuOUg0TzBWVWFZN0xGeCtxZFNyL3JGbjNkMFdIM1ZjWTRFTXhpTGkrOEpiZWNpWk9xM0lNaEJzUXFvNGQ4ZGsyTjhDbEdBVjEvYVFFeVZSN1BpN3lnNEd1VXVIbGY4L2V6RVB2MVQrOTc3WCsyZitKNUl5N0VOKzhjaUp6ZGYrRnI0ZDMwVEVRVjRVSDM1STdJZW43cy85VEVaMFNLRWVHa2g0cUZSMzUwTWdJVG80V3M5OGNxQ09IOGJKVjIveHBmTHYvN3c4d25PNXZmdDYvTWZCV00weHkvZDFobXQrc0ZlMVhvdEJ0MUltYlBHVzMrYnBVZk4wZDZMK0hEYnFvVkVUNHd4eWRSZVpxNVpodWM1NzIxc1FVeEwrZVVpQ3ZkaXErMU1hYU9Wc3JPTTJXb2h0Z1JLM2N6L0NvRGswbUo5aTByeGdJQzh5YXJoNjdlNXFWZzNIZi83cm1qVnczTS9aTkVkbHd2V3NtcjF4cENaSDhkR1J0M1grUC9iT29LZEJHQXpEZjhYMGpJRjJnQTNKVGg2OGVOYkVlR2xMbXkxdXpnaDZNZnZ2UmtwTDZRRHBBZ25aZWwxZy9jWm85NlRmdTRmSHZ5Ky8xcHhNQnk0RC9YbDNjQmtsajNPQUY2UExQZys4bUZWTkNpL3R2K2gydVdDa0k0aXp0K0pySDliS3RPem1GWWc0alNLV0lwaXNZRVNRU0JsTW96c1djOEl3cFR4aEdHTEVCVi9sQ0ZOT1k0RnBRa1hDRWt3UkZpbFJ2MEtqZ01rdTB3UFRsUUJUSTJBbzF2Wk4wQnkxNHlUbm43ZlZISE9rS3lYYVVZTEJkY2hMVnUzVzFTK0Vwa3pRODVubnN5dmdzd2NQWjR1RE0zWGVqeHE4V3BXQzF1SFcwaFhvYXlTdnluRWhvSGM2cUhhN0dsTmRtbUd0Y1lmTXNHZTN2TjBCOHYvV3R3TTltakdRZWZDeFZlNmsvR2lGVUViQm5IV09wN2xlbW12bzV4SjU3dVErbUFUb1BJNHRCTWQ2RXp0OUhWRWp3K054YmtLY1F4N24vRjZieTE3YklDc055RXdOaG5yU0V0Tm5PZm52VFlucEdLNDYxNUJzeWp1L0lkbDliSWl1NmtYaldWZWlzMzdQV1V6Sm0wTlJ5bUU2c2tQYm5MK1gyMUpsK21SQ1NTWU0raUpLKzBOdTZNK3I1N0xVRG02UXdRRG8ra0VHMUFjQXg5OEFBQUQvLzZNN2Eva1VmZ3NB
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-29T23:51:24Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798588285"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: QZNEH723HT2NSRIKHUQAHEY6LOZ4N7DBPUTZARCPX54JUSZ7LALA
    zaentrum.io/values-checksum: bd1886c9c58b8275d4a21c2ce078aef8
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "408"
  uid: 9195692b-9170-403c-a8c2-5543f7a5cebf
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-29T23:51:24Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "449"
  uid: 08578735-6c5e-4df2-b920-97a526e86614
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: c2d334249c2f13d7293ef7daa1ceb1994acadc9ed6ebe8b82bac812c15401275
  creationTimestamp: "2026-12-29T23:52:11Z"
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
    uid: aee612f6-db38-44fb-8de4-543055b80bed
  resourceVersion: "922"
  uid: 54b2f4df-080f-48b9-a79a-9c9964f41a55
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 77dfef2d99af0fe773ebad58cec96e7291742d96032966c03817234f52d63ec0
  creationTimestamp: "2026-12-29T23:52:27Z"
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
    uid: 7f79a341-47dd-4b7a-a89e-0b1929001120
  resourceVersion: "1092"
  uid: b3507ce9-cb1b-4624-8b98-ff9277e0f45f
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: e535205c-da6c-488e-9b5b-e3d71aa770d6
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 2CXFZLX4TRTL7KE5PRPAGIS7AE
  creationTimestamp: "2026-12-29T23:52:07Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "917"
  uid: c57bcfe0-3f97-4377-a782-ce2e57079704
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2026-12-29T23:52:09Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "918"
  uid: 18f6b8c6-fa84-421c-9f7b-76aa304f7fe2
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2026-12-29T23:52:18Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-hh3ncfiglw
  namespace: zaentrum
  resourceVersion: "1070"
  uid: 8cb0cf6c-1e15-4211-b3cf-5799799cc4cc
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
    zaentrum.io/applied: 57a7dffdb6b8fb451628e8667ece5b6124b26e25d6c8ecabf217d06a5586f9fb
    zaentrum.io/owner: aee612f6-db38-44fb-8de4-543055b80bed/example-data
  creationTimestamp: "2026-12-29T23:52:11Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "937"
  uid: da142245-608c-4da0-9e49-c6621ad2807f
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-da142245-608c-4da0-9e49-c6621ad2807f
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
    zaentrum.io/applied: 57dd4762e28d9928c49762deac8ff0bc6c508ecd4cd9bc5a64b67018d91a659d
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-29T23:52:20Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1071"
  uid: 29dc288b-c691-4b98-9dca-6b8a3a7e23f7
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-29dc288b-c691-4b98-9dca-6b8a3a7e23f7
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
  creationTimestamp: "2026-12-29T23:52:28Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-9bf677b267281e61-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 7f79a341-47dd-4b7a-a89e-0b1929001120
  resourceVersion: "1106"
  uid: 32d7837c-61cb-4899-8b1c-435f68b4a51c
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 28a10d6afc1d53e86a0ddf7083948be6ccb0fe95b4faf76c4b5550ebe1598cce
  creationTimestamp: "2026-12-29T23:52:59Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261229235259-fb2906
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: e209cb55-ef7d-4045-bc24-e833156e98b6
  resourceVersion: "1396"
  uid: 894c2411-fbc0-4d07-8fae-7e4ff651ee35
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
    zaentrum.io/applied: d12b2021fd38d8ac633f079500c15a938be19c121f2b22a1ea53b59ee30b36a0
  creationTimestamp: "2026-12-29T23:53:01Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20261229235259-fb2906
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: e209cb55-ef7d-4045-bc24-e833156e98b6
  resourceVersion: "1403"
  uid: 787bdc82-c322-4925-a6be-a7a0cc94ca26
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
  creationTimestamp: "2026-12-29T23:52:17Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1006"
  uid: 12929a5b-f45c-4c3b-afbe-a2c32845da3e
