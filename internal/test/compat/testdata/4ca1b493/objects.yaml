---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: cert-manager
  resourceVersion: "1368"
  uid: fc3913f3-3c80-40ab-ae71-c98375ebaedd
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:01Z"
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
  lastTransitionTime: "2027-01-02T19:51:01Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "493"
  uid: 1630bbe6-f88d-4f5e-a33e-7491fe3dfceb
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:50:50Z"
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
  lastTransitionTime: "2027-01-02T19:50:50Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "1370"
  uid: bdea2afd-f506-43e7-b417-b64d997c59ea
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:08Z"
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
  lastTransitionTime: "2027-01-02T19:51:08Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: external-secrets
  resourceVersion: "895"
  uid: 3a7e9bc8-fb54-42cc-9e85-0eeb26d8fa27
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:13Z"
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
  lastTransitionTime: "2027-01-02T19:51:13Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "765"
  uid: 1f7850de-1b07-4690-9089-de35dbd067f7
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:08Z"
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
  lastTransitionTime: "2027-01-02T19:51:08Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: plugin-barman-cloud
  resourceVersion: "1388"
  uid: cd201137-fb00-4e6e-a1b2-76f166fe672a
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:51Z"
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
  lastTransitionTime: "2027-01-02T19:51:51Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: redis-operator
  resourceVersion: "709"
  uid: 63025a56-a9ff-49c1-ba18-2773f2e8dcff
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:06Z"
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
  lastTransitionTime: "2027-01-02T19:51:06Z"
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
  creationTimestamp: "2027-01-02T19:50:50Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "892"
  uid: ac0631e1-0efb-4f4f-96fa-4232ef552354
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:13Z"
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
  lastTransitionTime: "2027-01-02T19:51:13Z"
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
  creationTimestamp: "2027-01-02T19:51:09Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "896"
  uid: 43ad5c6b-02b0-4aec-a51e-1f8f7efa6d93
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
status:
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:13Z"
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "568"
  uid: 43717cd6-e6d3-4b40-b824-0a97b16e963f
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:50:59Z"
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "562"
  uid: b7c60a5e-cba2-4415-8abc-557004be2dce
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2027-01-02T19:50:58Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:50:59Z"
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "899"
  uid: 41a617f3-1d8c-4d78-b7fd-9303f068bac9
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
      uid: b7ea6141-cb08-4a5f-8d3b-0a9c70d79de9
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 4
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T19:51:01Z"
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
    lastTransitionTime: "2027-01-02T19:51:08Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:08Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: b7ea6141-cb08-4a5f-8d3b-0a9c70d79de9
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "656"
  uid: 9d455955-bbf2-478f-99f6-8308f768b1af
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
  - lastTransitionTime: "2027-01-02T19:50:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:51:03Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:51:03Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:51:03Z"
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
  creationTimestamp: "2027-01-02T19:51:51Z"
  generation: 2
  name: archived-20270102195151-5e1906
  namespace: zaentrum
  resourceVersion: "1402"
  uid: 3b1b31d0-9a0a-49c5-9bdf-906894b67f6f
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
  - name: archived-20270102195151-5e1906-20270102195152
    phase: Pending
    startedAt: "2027-01-02T19:51:52Z"
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T19:51:51Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: archived
  namespace: zaentrum
  resourceVersion: "1401"
  uid: 5ff9d401-1b5d-4766-8354-255e09c9de3e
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
      uid: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
    ref: Cluster/archived
  backup:
    archive: archived-20270102195151-5e1906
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
    lastTransitionTime: "2027-01-02T19:51:51Z"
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
    lastTransitionTime: "2027-01-02T19:51:51Z"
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
    lastTransitionTime: "2027-01-02T19:51:51Z"
    name: plugin-barman-cloud
    provenance: owned
    ready: true
    reason: Ready
    releaseName: plugin-barman-cloud
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:51Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:51:52Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:51:52Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:51:51Z"
    message: the first backup has not finished
    observedGeneration: 1
    reason: NoBackupYet
    status: "False"
    type: BackedUp
  - lastTransitionTime: "2027-01-02T19:51:51Z"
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
    databaseUID: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
    mode: managed
    objectUID: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
    provenance: owned
    ref: Cluster/archived
  message: using Cluster/archived
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "928"
  uid: b1b570f2-84fd-4974-9679-efed906af71e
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
      uid: 04abbb11-e7f1-4b5e-a9b7-cff29c5068ef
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
    lastTransitionTime: "2027-01-02T19:51:01Z"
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
    lastTransitionTime: "2027-01-02T19:51:08Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:08Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:51:09Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:51:09Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:51:09Z"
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
    databaseUID: 04abbb11-e7f1-4b5e-a9b7-cff29c5068ef
    mode: managed
    objectUID: 04abbb11-e7f1-4b5e-a9b7-cff29c5068ef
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "897"
  uid: 582fb22a-7976-4da1-9125-06ba6ea61c06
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
      uid: f9e50c96-7542-40ee-bf9d-99c025235692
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
    lastTransitionTime: "2027-01-02T19:51:01Z"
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
    lastTransitionTime: "2027-01-02T19:51:06Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:06Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:50:58Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:50:58Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:50:58Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "True"
    type: Reconciling
  datastore:
    mode: managed
    objectUID: f9e50c96-7542-40ee-bf9d-99c025235692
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
    templates.zaentrum.io/checkpoint: '{"uid":"bf16bb27-4525-4726-a54f-71daa4d7a658","kinds":[{"apiVersion":"v1","kind":"ServiceAccount","partial":true}]}'
  creationTimestamp: "2027-01-02T19:51:22Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1020"
  uid: bf16bb27-4525-4726-a54f-71daa4d7a658
spec:
  templateRef:
    name: pull-secret
status:
  applied: true
  appliedObjects:
  - ServiceAccount/zaentrum/shared
  conditions:
  - lastTransitionTime: "2027-01-02T19:51:22Z"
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
    uid: 8d93e51a-fa5e-4c87-a989-b946711d0c9c
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"f91af04c-8a30-47e2-8e5e-f8d73232ca5a","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:51:03Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "766"
  uid: f91af04c-8a30-47e2-8e5e-f8d73232ca5a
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
  - lastTransitionTime: "2027-01-02T19:51:07Z"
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
    uid: 4c38395e-ecb2-4f19-aa8c-01fd01e37e25
  outputs:
    warning: {}
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"8134a341-9153-4831-a834-2ef903307a09","kinds":[{"apiVersion":"argoproj.io/v1alpha1","kind":"AppProject"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: 15c67b9e94bb08e155faddc50b1285e396957615662deeacfa894cf71fccee53
  creationTimestamp: "2027-01-02T19:51:06Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: f91af04c-8a30-47e2-8e5e-f8d73232ca5a
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "762"
  uid: 8134a341-9153-4831-a834-2ef903307a09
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
  - lastTransitionTime: "2027-01-02T19:51:08Z"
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
    uid: c4af45ee-1cbc-443b-a938-9d9c0b3b92a8
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
    templates.zaentrum.io/checkpoint: '{"uid":"ce7b60b1-36be-49a2-b58f-0b5da92c4017","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"Namespace"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"SecretEngineMount"},{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:51:09Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "933"
  uid: ce7b60b1-36be-49a2-b58f-0b5da92c4017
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
  - lastTransitionTime: "2027-01-02T19:51:16Z"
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
    uid: 989e8363-e0d8-4de5-98ed-fe8babbb1506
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
    templates.zaentrum.io/checkpoint: '{"uid":"51e541d0-d6d0-4a93-9b24-da3a578dd5de","kinds":[{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"AuthEngineMount"},{"apiVersion":"redhatcop.redhat.io/v1alpha1","kind":"KubernetesAuthEngineConfig"}]}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: ce37995034b80acb7a9fa5c7a87508c637782d4cbe6896bfb723733b81ecfab6
  creationTimestamp: "2027-01-02T19:51:16Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: ce7b60b1-36be-49a2-b58f-0b5da92c4017
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "924"
  uid: 51e541d0-d6d0-4a93-9b24-da3a578dd5de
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
  - lastTransitionTime: "2027-01-02T19:51:17Z"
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
    uid: a05bec22-71f9-41b5-a707-505f79213c64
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
    templates.zaentrum.io/checkpoint: '{"uid":"49b314c8-8781-460d-99b2-2135fd7952af"}'
    templates.zaentrum.io/grant: "true"
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    templates.zaentrum.io/requires: SecretEngineMount/zae-vault/acme-kv,SecretEngineMount/zae-vault/shared-kv
    zaentrum.io/applied: 9b642d699f7f49c8f9926fa95773064cb8b94110ef241785a0f25ff607e19a3f
  creationTimestamp: "2027-01-02T19:51:16Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: ce7b60b1-36be-49a2-b58f-0b5da92c4017
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "918"
  uid: 49b314c8-8781-460d-99b2-2135fd7952af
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
  - lastTransitionTime: "2027-01-02T19:51:16Z"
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
    uid: 2c22368f-b654-410b-ae15-808178c54641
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
  creationTimestamp: "2027-01-02T19:51:22Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: pull-secret
  namespace: zaentrum
  resourceVersion: "1016"
  uid: 8d93e51a-fa5e-4c87-a989-b946711d0c9c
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
  creationTimestamp: "2027-01-02T19:51:03Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "664"
  uid: 4c38395e-ecb2-4f19-aa8c-01fd01e37e25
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
  creationTimestamp: "2027-01-02T19:51:03Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "738"
  uid: c4af45ee-1cbc-443b-a938-9d9c0b3b92a8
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
  creationTimestamp: "2027-01-02T19:51:09Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "797"
  uid: 989e8363-e0d8-4de5-98ed-fe8babbb1506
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
  creationTimestamp: "2027-01-02T19:51:09Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "913"
  uid: a05bec22-71f9-41b5-a707-505f79213c64
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:38855/charts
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
  creationTimestamp: "2027-01-02T19:51:09Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "915"
  uid: 2c22368f-b654-410b-ae15-808178c54641
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:38855/charts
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "533"
  uid: c064838e-c861-4716-aaa9-a993cf822563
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
  creationTimestamp: "2027-01-02T19:50:58Z"
  generation: 1
  name: acme
  resourceVersion: "534"
  uid: be4fe9e0-ed0f-460d-a0ec-16b5e7d58174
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
  creationTimestamp: "2027-01-02T19:51:53Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "1409"
  uid: a18a9b38-6504-4642-99c2-34ba20c0daa8
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:38855/charts/example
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
        ref: oci://127.0.0.1:38855/charts/example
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
  - createdAt: "2027-01-02T19:51:17Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T19:51:18Z"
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
    zaentrum.io/request: oED6pC3Cn8w-W_9yw8_I9HAayWew8orZDkdpqFwe0tU.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-e8efae6151e8ee24d8bd64b96fe11024-6e188d9bcbca1cb1-01
  creationTimestamp: "2027-01-02T19:51:17Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "1010"
  uid: 33070f5b-8f9f-4b91-8b45-3e6931b61242
spec:
  chart:
    ref: oci://127.0.0.1:38855/charts/example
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
  - lastTransitionTime: "2027-01-02T19:51:18Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T19:51:20Z"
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
      ref: oci://127.0.0.1:38855/charts/example
      version: 1.2.0
    chartName: example
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2027-01-02T19:51:19Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      mode: Shared
    sources:
    - digest: ef38616d6fc85cda
      kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2027-01-02T19:51:21Z"
    name: example-migrate
    run: 8ff33e69c66f10378d03dda935e05a0c
    startTime: "2027-01-02T19:51:19Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:38855/charts/example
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
        ref: oci://127.0.0.1:38855/charts/example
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
    ref: oci://127.0.0.1:38855/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2027-01-02T19:51:17Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2027-01-02T19:51:18Z"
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
    zaentrum.io/atomic: '{"state":"RolledBack","uid":"17207cb5-ee53-4e07-8521-66daa9422ce0","current":10,"generation":8,"revision":3,"deadline":"2027-01-02T19:56:49Z","timeoutSeconds":300,"user":"admin","reason":"failed:
      Job/notes failed (BackoffLimitExceeded: container migrate exited with code 1)"}'
    zaentrum.io/auto-update: '{"range":"^1","timeoutSeconds":120}'
    zaentrum.io/auto-update-status: '{"last":{"version":"1.1.0","outcome":"Installed","time":"2027-01-02T19:51:40Z"},"tried":["1.1.0"]}'
    zaentrum.io/changed-by: 10:admin
    zaentrum.io/traced-generation: "8"
    zaentrum.io/traceparent: 00-70ad6d61ac079deeece780fef2615b90-68e0d415e23f2fa8-01
  creationTimestamp: "2027-01-02T19:51:29Z"
  generation: 10
  name: notes
  namespace: zaentrum
  resourceVersion: "1355"
  uid: 17207cb5-ee53-4e07-8521-66daa9422ce0
spec:
  chart:
    ref: oci://127.0.0.1:38855/charts/notes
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
  - lastTransitionTime: "2027-01-02T19:51:29Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 10
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-02T19:51:50Z"
    message: 1 of 1 components are ready
    observedGeneration: 10
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38855/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 9
    installedAt: "2027-01-02T19:51:49Z"
    ready: true
    renderVersion: 2
    revision: 5
    rollbackTo: 3
    route:
      mode: Shared
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38855/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 8
    installedAt: "2027-01-02T19:51:42Z"
    renderVersion: 2
    revision: 4
    route:
      mode: Shared
    values:
      migration: fail
      notes: short
  - changedBy: system:auto-update
    chart:
      digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
      ref: oci://127.0.0.1:38855/charts/notes
      version: 1.1.0
    chartName: notes
    chartVersion: 1.1.0
    generation: 5
    installedAt: "2027-01-02T19:51:34Z"
    ready: true
    renderVersion: 2
    revision: 3
    route:
      mode: Shared
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:38855/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2027-01-02T19:51:31Z"
    ready: true
    renderVersion: 2
    revision: 2
    route:
      mode: Shared
    values:
      notes: short
  - changedBy: admin
    chart:
      digest: sha256:6d124d36e47e31b76d99eef2e9c92ec26ccc3335acfaba535741940c871dd672
      ref: oci://127.0.0.1:38855/charts/notes
      version: 1.0.0
    chartName: notes
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-02T19:51:30Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      mode: Shared
    valuesConfigMaps:
    - zaentrum-addon-notes-revision-3973c58c3e550669-0
    valuesDigest: sha256:bbbc2e536fc0ab83885f4263cba323423595cfff4e8addb832e14ff959ba536a
    valuesLeftOut: true
  lastAppliedChart:
    digest: sha256:fadc6c1883fb32c53f7e24fd673b3ac4727721c315fa4428cd4427c99d0edbf2
    ref: oci://127.0.0.1:38855/charts/notes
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
        ref: oci://127.0.0.1:38855/charts/notes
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
    ref: oci://127.0.0.1:38855/charts/notes
    version: 1.1.0
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T19:50:29Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "386"
  uid: 37a57472-801b-46f9-b526-100687ab9ff5
spec:
  hostname: 127.0.0.1:32799
  identity:
    issuer: http://127.0.0.1:41473
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: a468b59e3aa0e795295ae9b842719d677f5ac58721f17a0d9603d5408f147ed2
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/archived
    zaentrum.io/owner-uid: 5ff9d401-1b5d-4766-8354-255e09c9de3e
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:51Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived
  namespace: zaentrum
  resourceVersion: "1393"
  uid: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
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
      barmanObjectName: archived-20270102195151-5e1906
      serverName: archived-20270102195151-5e1906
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
    zaentrum.io/applied: 757b24293b31d939ad3dbde1639c876fb883bec222aa52a28bce19ae90d8ccc6
    zaentrum.io/defaults: "3"
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: b1b570f2-84fd-4974-9679-efed906af71e
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:09Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "777"
  uid: 04abbb11-e7f1-4b5e-a9b7-cff29c5068ef
spec:
  bootstrap:
    initdb:
      encoding: UTF8
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  description: Bücher
  enablePDB: false
  instances: 1
  postgresql:
    parameters:
      archive_timeout: "0"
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
    zaentrum.io/applied: a333110a09b0ba246bc8050e035a5fb105bcb37509b1a534e0adf6b323074d81
  creationTimestamp: "2027-01-02T19:51:08Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 8134a341-9153-4831-a834-2ef903307a09
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "761"
  uid: 0e7b2f34-0788-41e1-a8dc-bdd6e5e1215d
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
    zaentrum.io/owner-uid: 5ff9d401-1b5d-4766-8354-255e09c9de3e
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 5M3LBTXVNETLKWGOIZPJDBFBLC
  creationTimestamp: "2027-01-02T19:51:51Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: archived-postgres-connection
  namespace: zaentrum
  resourceVersion: "1397"
  uid: 508e7145-3aa2-4488-beeb-2635415e9872
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 582fb22a-7976-4da1-9125-06ba6ea61c06
    zaentrum.io/provenance: owned
    zaentrum.io/revision: Y3XSSS2XJ72G44L3X4LZGYA674
  creationTimestamp: "2027-01-02T19:51:08Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "763"
  uid: abfe5410-3ca4-4c7b-a393-f1e047c42f8f
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 582fb22a-7976-4da1-9125-06ba6ea61c06
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 2VMT3WAKZJFOECW4ZJXINVK2L3
  creationTimestamp: "2027-01-02T19:51:07Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "754"
  uid: e383acc7-f650-4c96-a708-20ec0c668ddb
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 9d455955-bbf2-478f-99f6-8308f768b1af
    zaentrum.io/provenance: owned
    zaentrum.io/revision: JPJIRMPDBC7GKIHEUZKX37XKKM
  creationTimestamp: "2027-01-02T19:50:59Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "569"
  uid: bf03a9ee-cab2-4c36-883c-987142630125
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 9d455955-bbf2-478f-99f6-8308f768b1af
    zaentrum.io/provenance: owned
    zaentrum.io/revision: 2WZPLOL7TRTVDZLCZSCXWOPEIF
  creationTimestamp: "2027-01-02T19:51:02Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "637"
  uid: bbd6d8fb-9b17-4fd0-948c-4787437a08a8
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: b1b570f2-84fd-4974-9679-efed906af71e
    zaentrum.io/provenance: owned
    zaentrum.io/revision: AMZOGA7JCFPOSAFMNDTAEKRJM4
  creationTimestamp: "2027-01-02T19:51:09Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "793"
  uid: 780b334d-071c-42cb-8014-25c13c6d4e6d
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:09Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-gateway-key
  namespace: zaentrum
  resourceVersion: "806"
  uid: a37dcf6c-1360-4ea1-a64a-1d11999cdc4e
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4VzMzT2pPQkwrVnlqZHE1TUJQRTVpcnZiQk1ER1c0emhqR0lQaGZMVWxoQXdhaEdDUmNJeFQvdCt2aEJOUFptZjJxdmFIWDBDaSsrdit2bTZyOVFJNEtnbXd3STd5OUtva2xGRkJVSU56TUFDVTd5cGd2WUFkYllUOE5TVTFxenFTQWd1WXVubDdwUnRYdXZuRkdGc2p3OUwxYThNWWovV2IwZkF1QmdQQTBKOTBTQWtqc2pmdEZ3STN0SmEwNHNBQ2tBdUpHTk53VmRiS0NBeUFrRWkyQWxqZ0V1STBBRGhIalZUcGxrU2lGRW1rM2wvSmZjOXJUeHB4eHRhdmpXdjloNGkrUkR5OW9semJWWTMyenZYZld0TnlvZkZLNXBSbllBQlFUWU1MMXQ1VVdiQUtGOERpTFdNRElFbFpNeVNKQU5aL0xxbGNOajg4VjAzQktwUmVkNmhrS29rK1owQ0dRa0xuN2pjNFhWYlJaczVpeDZiRXQzWGtyclBVSEhmSVBPeWpjSlhob1pjbjVVcWljSFI4b25hZVVMdU8zUU9EczNTUFN5a1NjMXBBZDg2UXk5cllzWE00WFRMTTR6b3kxd0s2b3p3Smd3SzYweU4wV1F0blhoWDdkaGVIVXdIZFBxNitvSlBmRnQxRTdqYjZ3emtucjQxQ2c4RlAxUmpPUEliTFVZNTVrUzNZbkNWdWtHTnozWDRwcHpMMkp4V2V6ZXVFZXlWMElNT2R6bkFIZjJiWHJzdzh4M3oxdWk2eUIzZTVUN2lYSzA3UUdYMUM3clJMbmRGVEg5Y1orWEY0WU5GbXlSYUZ5bjlkdzVreGRyaThYZmlUSWpsampxRXpDcVB3WU1TYnh6Ym1nVWpPWEQrblpkRGhraFd4Yjk5QjEyTnhPVFdTMlNxYjk5L1gyV0pqakoxeStveUNtR0crckJQejR3MmNSUWVubEhWU3JtN2U2ZmVRaElFZWhWNmV1dmMzRHAxa2Zld3ZWVWFHNG9LbmRNTkRtMFhINmdFNjlySFBmZWp0OGRjcUkrYjBHVHVqSmczblNrZVd1c0Z4VWJMOXdtVHR1YTVMOWtUdFc5Sk4yblVaaURpY0htUC9WWWVaTWQ2dHFnek83RDNtM3ZFcHF6TG9UTEtGYno4bnc3bis1aGVVVTVHR3dYSEJsM29VamdvLy9OaGlkOXlsanEzODVjTFhINktOWFFkS0Y1UHRrNjlWRm0zc1o5eU56Y2RWM2FCd1ZQdy9MR1QyZlRYZXJXb1piN3c4ZHFkNjlLWG4ydmZKcSs5clhYcTdJM2FEcjMyK3N6bkQ3cUdPek9ueHh4aVhiNStTWWRDbXp2ZjFldXl4RklhcXV6MUVHNjk2WC9OMFl4ZlJ4bVByb2RlcFp6d3MrbHFvR3FTemVaNjZBU2V2dFVyZDhRTTJ4eTEwUHI3WjNKSk96K0p3VlBTOVJTY1pOcFgrU3owWndyN1cwTEZsdFBHK292dERIcFdCd01kL3FwNGVTemEyVURtLzFmVDNmYWIyb1BzUHgzVW0yYmMrUGNlSXpIR2J1dE02VWIzeGJoODZFd2xuOHEyK3g5U2R0ckZqMUFsOXpsQm81TEc1dm9IT3ZJdkR0TVpEcnlQK3FIbWFQYllvdk50amQycGdjMzN6MkgwOFBEcnpzWlA5OGdzNC9YY0E5b2kxNm94OFVlYzZUeUZYcndYbDZma29sbVRYTXA5SU1BQjFwVTc0MjF0ZFA1MEdRT0NjbE9qdHNOMVJwa0RVUWcyRGl1OW9wb0JRSzNQMUpBY3FKT1haSXhLU05BK2s4d2x1aVB6SjVMdnFYVTREUVBpZU5oVXZDZS9ueXVNOVhNQmY3NWNCc0VEZFZHbUwrM2x4R29CZHk1ZzYzcC8ycEdsbytnZmp0RmFqUWtqQ01la1Q0aWhoYXVUSnBpVURJT2hSK1JrdVZZaDFsVTQ0cnlSU0lYcHRqb2h3MmJUbE5hMCtwR1NIV2liVkJEUmZyWDJDMjRiS3pxbTRKSWMrWDBHd21wbWZtMHBwbzNaa1Y2c1lYc3NsTGNtbk13cm90ZnpSSFRGV1BYOXU2SjR5a3BGN2dSRkQ1d0c1UTB5UTNxblowek9aN3l0VElrNTNSQ2h4cjY2dXR2eGZtbCsxRFNiVysybjY0UThtNFpaL0c2dVd0amUyWFBXQ3Bmbm5hRnYrTnQrdExkYzBKYnVsL1Y3dExSYzF3YjJCSUl4Z1dUV1c5b0xxK3Jwb0U5SndJb2xRUWxKMXQrRDRKd2duNWF0WWlSNUYwNjc2bGFVcGpsditkMm1odWhZZjNuSDcxdVovbGw5RGFrWXhFcFptZkVmM25IV0pKTTRYS0NGTS9CVUIzcmk4b2IzUFRQM1lYMGJXdEFzRDljTVZsNGh5MG9qTGxwTDg1VXhmdkY3SUJob3RVVVlzYlFzYWtsRWhtKzY2dU92RDFhZ1Z4QnBlRy9vV25MYjgvUzNQR1BSM0wxRWoxYXVYUHhJNC9TOEFBUC8vLzR1YndQd0tBQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:00Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798919460"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: ONOJCOGHN2QHVV55HLHGTNFZAZ762BWMOBCFK3N33DCGHXBR3Q5Q
    zaentrum.io/values-checksum: 3d8977d3df6c4dac11c9372760b842ea
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "599"
  uid: 7f8d74ce-eafe-4cfe-af5b-390ffa097940
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlTOUMzZmF5Skk0L2xXMGJPN1paSzd0OEFpWjRQK1pzd2VJRWNLWXhCQkxRa04yUnk5TE1xMUhrQVNJVFA2Zi9YZjZKWFZMQXVPWnVUdTdlL1ptRWlSMVYxZlh1NnVxdnpjQzNiY2IxNDJEYmwvcUd5YzByY1pGd3dzZXc4YjE5OGFqdDRtVC83YnNDSVNaYlRXdUcrMW0rK2ZMWnV1eTJmN1M2bDEzVzlmTjlsWHJmYmYxOC90T3I2MDFMaHBBZitFSGxnM3NCTDJLL2hHYkd5OUt2REJvWERla0lFNTBBQVF6OUNQNFV1T2lFU2Q2a3NhTjYwWSt4VVVqQ0JNYi9yUUtacUVRaCtuR3RJV05IWVd4bDRTYlRQQmlRUWNnM05tV1lHU0NaVC9xS1VpdWhJV2RDTkVtZkxMTjVBcC9OSWZmWEFqaFJzQjR1RHJvZHBCc1V2L0tDOS9pVnk3UnVFSVlDTHFRMklFZUpGZXI0RXNvbUs1dHJvWEV0ZW1ROGZVcUVJU0RiZ3VKN1VkQVQyd0JneTRVZUJZdUE0Rk9zUW9hUHk0YXBxdHZFb2gzMzA1MFMwOTArSGV5UC9uZWJPMU5qUEhUdk9wY05TdFkreFRZUW4vamhNTHdvOUNQb3M4WUlDR3lOd1RrQ3dGNHZwZllscENFQ0diODgzL0VBcHdxam5UVGpoc1hEVDN5NUh5cWJSdkNCMEp6M2JnT1VnQXVHblJkY2VQNjF4ekkvTWUzczA5ZmJoWlh5VDZCOEtHVk5PeE9uRWpEZVZOVHVxNFJ6QS9TeDdBbmlTQmR0dmN0VFh4d0pIK1VhZTNla3pic0Z1OTQvVlFhN3h3dG1HeU5oK2hndE44NWoycnpGbzBsQWw4UzViMDA3Q3BMWmQvUzFMdlViTTljemRlMmhqaVBETjlNRGFXMzFoWjk3MHU3T3pEODd0WVNSMDFkNmFXU04rZzkza2NQUmpaNE1uM1p0Y1FIWjdrWWtIbnZBek1iN0V5LzkwMVRaczFQVHVoSVl0SmErdktUSmU2Y3BkSk5qYzRjZldOM1lrZFRiNXpKZUE0TWY1UmFZd2hEcjJYNk15QU5KK2xTYVFHek0zQ1hiZmtnZVlNUDBuZ09UTC9ybXNIYWtmeXVheWp5d1JSSFQ5cENjbTdIZzB4WHVrMFdSOU5nQW9yeHBGVHkrcUVtZ294N3h4L3RkRmtEWmpDTGpQYTc2SFl4NkQwdUJwL3VIMW9qYVp6OHpPS25nQjFzRFRESU5FV0w3Q0Y4dndmaDl3eFJYbjlXNTVtbFBCQWN5NmsyUkxqNjJjNmFqcTRzSGNQdk5UbWNqeWRiSGVKbTJEMFlIVGxidHVXRnBnNjJab2ErKzJSa0EvTDdnMlA2OHM3b3pDSkw3R1gyWWhDWjJjQTF4UDNXYXN0clNaeDBKWEVPTkgvVU1zYjNxVFNhQVd0WTdNTTBtRzB0ZGZLa3lSTmdpcjNEZERqWW10N2daenZycDdJL2lpMUZocmhJSVh4TGRSNFo3ZTY5NmN1K3JqcVFacllVajFNVmZ5K0p2VlFTYnh4TGxDRmVtbE1IcjFGVHVtdHAzT29Od1h3cmliTlFVMlliYVR3UHRVVUJpM2tJYjZYaDRQMVNlWURmSjZhNFIvUmdRdHlPNVFQQiswSlQ5bUNwenNCMERmZjZBY0xoVEpWM2lHNm1ZQUlNVVhiTjlrUDZ4UjhsbWpyYkxaVVpRSE03di96UytIRlJ3MWovN2RvZ3NqZnhWUktCRW04aDNJRVUwdnRTblFSR2U3YWUrck90RWN3em83MlBOWFh5cWFESEJ3L09nK0hRWEdNc0F6UHJQaG50YnRQMGU3RWh5dG1VbzgvQkIyWnZUc0tPZUlMaWtPSlVsSDFkNlVLZWNFM2YyaTdiOTZuWkFla3lrd3ArSGs5Y3c3ZUFKTzRqczNQdlNINExXT0pvdlZUbjd0VFhJc01meGJvYUFUTzQ4NlRoNUdDSzh0TVV5Z1ZSUGloWlpFMzlxR09ONWx1OUxhY21PKzZ3aitoMkNXRWF1c0JjOU5mTW1nKzIwbjJhK3EwdGtrSEJyR242NE1rYVNwRTBkRk9qYysvY2lxNXJadjFVR3Q0WGRCYk11b1ovbCtxS2xScWRDWmo3QUJqaS9IQzdXSFB6U3NPQnYxUkFMQTNkbmVtRDFCS1hjQTcwTFpaTmc0TTFua1RMemoza2piMmxnRXhUNzV5SmV1Zm95anNINDZnYmFlM3UxdlJsVVZma1dCdkQ5YitMRUg2RDVPZnBvdStVK1JUaGY5aUMvMGJyKzFUbUV4NEcrRjU1anZlSWhzZno3U0tZYlEydi8remFDM2dHd1BEdkVSNElmTnRiYi9DZ0thTk1FM3Nkd3hzZ090T1ZMcFFmemxMUm1wb3FPVXZsbldNcDNjZ0laczJsc284bHNaZEo0aWlWYnFCZStPRGNOKzhkY3p4cEdmNURMSTFuVzhLVGkvdjE2S01rOWp3a2c4WjNqcUhLQjJzNE9GanFwSzJyR3BERXlkWVNuVlFhaHR0Q2Q5VHdTakR4bHNwc3BxbHpWeE5IemVWQ2NxWnFxemRrNkJEckFzVEw3d21QWjBhNzE2endBNUxCTFlSemcvNzdQblRnTjlQRm9LT3I4MUFhZGhuOWdHUURsQ25zYjJRUFJpMmpNd2ZTOEIxOWg1ZFRYdC9oNUhwdzl4NytKZzBIb2Fic2sya3dDNmVkUW85TTFjSFdFTUdUL1NWMDlMWU16SDdvUUZvdFpBYlN3MGpXVFgyd25YYlFmaWRHWjRCMHAza0luUWU4RHozTkg4Vm0reUdlaTNLc3FYUHdXWUY4TlFNbjZHQWdpWlBJOEpGK2RqUy9sNUY5NUdYUGNPRENiM1VWMGhYazhRZkhVdnVPSlg1d0xORUZFcHhmbEE5VGJ6QTBPdk5RRWtjWkdtTXNIeXo0dldwRmtKOHRwUnRyNnV4UXhyV3UzamxtVzI1T3ZmNjNhU2VuMnpYVWg0YlAyU0tCQ2ZYNmtKVW44NDBPY1kvc0Z6a3h4L051WlMrSGc2YW1UdEtsT3VsS3c4bEhDdGVEMzR1aHJwY0FXcE5IZU5RMVJhQm82dVFBOGZ2SkcyUkxmL1EwOVVjdFMzUzNwZy9lWTMzMkx0VVA3Z0h2eVhJLzlKUEk4TzhKSFJLWXhxM2VQYVJyRWFUYURzcUNRV1Q0czloUzVyenM5U2Z1c2xuUU5iYXpJQjZRUEYxb3loTFIwRklkUlBQT1pHdXAvZmZTR1BMSFhicFU1YVl1OWpKZGpUQzllZDNOcHpHVUJ4OGdiU0k0aUx4WjYyMUE1TktmNFp2b1lDa1RSdS8yRTBra2F4L05nQmxvMGJJdEQ1YnQyZFpTdWsxQysyZy9NQnlEdmFYMG10cWluNXArYjJ1eDlsQzdsMXFJdnZiQTlMb0hEY29NWlFidWxkbVQwWkZUaThJKzdEc0dvK2ZJdUxXNDVjWmM4elllMGxlZGUwZ2ZCQ1kwZmpKZE5HOGhybVZmenN3MjJCcFBvWVAyS091Nmxqb1BqYzRrc24xc3UwNzkrSjJaZFNNajY3WHY3cU1qK1A0amUxL0RzMW5veUlqZnFMNGN0QXgvRGt4dlVOaWZReUxQeGhCT2FBUE13NlY2VC9pVTJHeUxRV1NvZzFpSCttTTRjTTFzY1B2UTdIMDZnLzhZWDZEUWI0eTk3WHg2YWpxR0ltZGErOEc1aFhKZEhYdzBPb011YTZOU0c4L00xdkFkcEc4bGFrOUNmdlJuTGJNejN4cm83eTFnS0JOc1orQjNHVjA3aURSdmdHeUlZc3h1YnQ5Sy9zdzF4N01XNG0xV1AzTitEd2N2aG9XMzRhRjk4N1JVQndkTDJZT3BQNHVYNnF5cHF3N2tzYTMxTlBLZ2pycnpJS3lJRCtEN0Q4UjNnWC9QTkpWWlc1RGp5aXY1SkhkTFpRS01vY1RDRGYweDErek1JM3VJYUl6NlJONHR0K2FTcmNIakI4bHUxaWN5RkRsWlF0ck8raUhjMy9QOEpXaExRVmxBYmFnSjQvUGtlOFRaVFRWNzBtUDVGdHVGYU15Y3pySHRtZHM1cDllSTdOa1AzNlFSOWdlVzZnVHlON0pmalBiUzBYd1FhK3JkbG9Fak1Ecnp4QlIzeEo2QlBxaUxkQiswU1JHUGpBcGFObndaYU1OQkN2MVNvOTF0VTUxd0JwL1E5YkoweDZ5bC8vN3pvbDRlRk85SXpoVDZxS0tXR2UzV3JkbnVwWFg3ZW90OGJ0WkhwYlRXOTVZZHFPZDZDZHc3WkRlM3FJL1o5NWJ0MGM3c3lMRzI2RDRaNHVoZ2llQWQwbVdaeE5FREp3ZHpHdWl2VmJ5R2c2Wnl0RlhtWTQ3L09GK2tXQWUwKzQ3eGJ5NEhDSjNzZE9qL3NmdzduQlM0UHNwUGpBd1o3eHhMN09YNHJJRXBwOFY2bjg4TDRrUVBUUHNxMDMzd0x3eW9ET2U1ZzR2SHFoZW1oY05mTUFoVUZQZU1nMHlWZ05HUm00WUkycHBDalRteWNjTkJ4NERFTUJ4c05FWGVFU01RQ1Rwc0tPU09KMVFXTG9RRkNpV0RLa0dlSVo0UnlzeDQ2bDFPR0pQUkI2UThvQ0hJclgwNDJScnJPVFJNbXBvOGFKblFLZlVHVFRPUVFmMEdZc04yMlo0QnMzT0hqTlNsMHUxS1lzOUg2MUpuZ0ZzVEZGVHRYc3NRN3gwNEJ4dUVrTVlUWUhVbWtTVStZSHhoaDZrSWduRHI3cTlOWDBaR0M4UXZVb1FpT0ZqRGZ2cmd5N0dtakE3YW9zczYvYzV0UFgxd3hqZm4wSHY5OUhiQkJsaWdFeXREb3hqdHczMjdsMm8rQ0VyQmdwTUJJOGJSaUEyeDE3bW5CdE5vRUMrVkxxZ0VRd29sQ2hVYk5QaUFOdXozSkhHME01SGp5K09CY2U1eklXZlVqb2taRHp0NW5BSitqK2hVaGZRNGgrTzhYeW95aExGbExJamhwWXhpVTNSZHhnQjcwSlRXemhCSFRlMEJwR1puN2hyK0RKeDBIblBIcmpaUTlJd3pXUDZHd3owS2pxRDVtSFU4K0xLUGZxUEc3SmNRQmFKTVZkNUNlcXMxeHBIaERnNUdlKzlhb2l4Q1JXeXBFd0NkUUlnUERUbTFBOWRFK0oxRGdVZWNUMmlrazdXS3M2M2hhNUcydzNOTHcwRWIwY0lYWk16VDN4S2pQUWMxZ1lxbnBhTDVSbnUvMXBWdVFBTTFHRC81dHk0YjNIMFlUNkJ6LzY1cy9KOFJKR1RIckFyMmp6eStPQU9Ib2E4djRzalRsRjE1dklKMmJ6aFpRUFpWVG5VVVNJYU91cHhadnJ3dUt3NkNWL1EvVFpUOXBTckgxampITjUwSDhSMTBXcUdCT1JFVFlDOTJ6b1FZOEVpdXM3S3VOQzcrSHNya2lidUV5alFmWTlCN0pQU1N3elNjNDMxY0REN2tkRms3SGgrczRHaWp3R0dPS3o2NFgyOW9WSTI2QXRjVzJ1ZUg5OUlvc1hKWXhvVGZ4ek1lUm9LWE9kU0hQRDF1bDM0RWxwMDVEb2lOSmtCN1lwL25ZOVlaQ0p4REwzbDlEenRtRWdvTUdDM2dHcEEraG9NVXlnNE55djJQTjdzYTNIMkRlSDZBZFAweGRLWSthR3BLNjFCWkV6RWU4RGZObkxjNUhKVjU3d0VhZVUyT2RvdzJkckpKUUE4RkFhUnhVZzVPdE84V093ZXQ1MlBvc0xKNmVnUmU2a0JMMmVDVHBtclFlWFExOGQ1WllrUFd0WlI5VTZaN0pvN1NQS2d5SG1TNnFrV0dLQWRRcm1QZGx0c05XeWo3Sys5d2RERm9HaG5qcUJMWk4xM2t3WUhJQ09aQTYweHdJR05ka1ZPTURqdnF0RHhaNnF4cHRKdGVIVjFCR2JSVVprK2FPanZrZWc3SkVRNXVJZ01td0ZUbHlJUzhQNXpzVEIrMGRXVVBOSFE0QWc3Y2N5NGd5K01BMFZpVDJuYXRQSUJSOE9MK2tNdjJQMEFUZGZ4dHRGc1J0RHVlc3hQS3p1bWY0b2RndHRPVXN0eWdnZkR3eUFIS3h0RE5mNUVoalF5SklQbjV5TGQ1SkxHSVFLQm9rQ2NOM3hFajlRRjc3OHBvamIzZjVxMFp5TkNqUkVndkJHTVh2RkF3SnRCWTBoK3N6T2pJTzZpOGxRNkVjeDZabk1mYjVRWFhlSmNydTBlMVJZVHBvTmhBcUx4R0NhdGsyYkdZalI3MEhtVWlvTVlhTVAzSjRaTTNNREJEN3h5clBXb3UyNjVWckZFdW9vYkRKaE9GSEtEdkpHOXlEQll1Z3FBU0FyZDhPVnNHNkhtc3E3UG1kRGpvTE5YNWt6NDZncHMySHdHbjQwQWprNXh3SWppVzZtQ1hPMFBqR1lVSmV1MGVIZ2VkWk1YUzJISXRjUmFxakZGODR0UzRKRkNheWZSRU5BOEtMeHoxY2RjNmRsNVFaQlhSSi9GT29RSmFVZ2IwZUJyaEJNbFp4bjJWTHFmUVNSUEIyUFI3TFhPYzA4UmFWeVhXR0s4WHRuK2U1cDZIbnoxRkg3ZDY1OUJGaVE1UmhCWWFQN3JTZlRMRzhwby9aYlV5NUx6aDAva25hOWozY0tSWmNxWVUzeWdTWjJXNk9nZW45eUNYRjZ6eFR5S1ErTlFERy9GM3puMTdENVpLdDJVT0I2bW15R3VvOEhSUmhzSWQweUNrR1c4QTREcnR4ZUN3Ykk5OHplL0Y2SFFnd3dZM1ZvcFZIa05yNnd3eW94Mm11dEk3dGcrdU9XWk94VnRWSHRmYU1zUnJ5eFJSeGtRTW5RWElDOU1oVlA1N1lJbXlWWlZ0WjJSMCtISmJVNlZjNmRiUUlPSVJ4SjllTnpKeTJBcGFJTHkrTThkd25jallxNU1aSkVORXJwTlBSNVJNL3JlU3BpbkgrSXZjQWFqR0l4ZXFQak9RRTNyR3MxVDJPMTI4S2M1NlJvVTc5L2U3bGpqMFVudkdRTTcyY1R5eEd4bitIQmpCdlhQbjBYUFFJeTdqT0tHbUdYdStrR25xcUtXckV3Qk5UdVIyTXVhdTNhWnVKdWRXeGF5NTlJbUViNmpKTTEwTWZxWm1zcTVBclc1bHhCMzhhTFM3dnE2WVozOVBKZXRKT05sejMzcnJnSWtwdnVQTStYeDkrVm5Lcm5CeDBGa2FOdk1JaDFiY0xhTWpOODJ4VE0vT1NtTmFydW5EL1RGanBBWC9TQWlFY1Fma2dwNG4rQnkvaStEVmc5bldBSkR6bmZmU0VIS3gzRndxVUNMY3BLV3pheHFQZnJMbFhXcjdJMkFFODh4U1dpYm1pUnplQUljbXJDMlRmL05lR3U5WWZFZWFkNFErcVRZZ1oxOG9EMmFOVE9qRGRHMEJLTUZQeFBKUlROZEE1Nnh5YWczN3pVcFlrTm1MWStPYTRpaUQvRDcxNFJwYU93TzdoNHdKak4yNjZhS1ovS1hocWZzb3lYTWNrTXZMbnBWV1E0ZHdQVk9WU3NqNy8wT3k0LzVzSHVhdDVsMXhwb1JjTTBoL2NxOW1IaGVIZkdjZmFmajBiRm5GdWExenFyWE9odGRzeTAwTGF2SE9zOS9rc0JMOFZzTWthUDhHMGJJZDE0Vk9LM21LVW9ERFdLWW5sVnpOYWdnQzRrUlQ3eXB6c200ZEErUFdhbmVCNllRT0cyYkp6dzRQb1dOMHJCUmFpaVczRU9jUUhrcmhtU0d4Q3NhRFdGZG1WTDdFMHJEMnZRemxMTFpCMCtoTUlxdy9rQ2ZubndwZFAxRHJmNFJ6Q25WMXZqVjlBTkRaNFNMQzU0d2s1QVF0b2FxTVlQL1hkQXl4RjBENmcrL1dQZGRVRnl5em5iUHNUQUN5QWVyeENEUVJsTDRmSkpyUzhpRHU2SE9qOHlmeEtGckE2b2NsR0xFM1pZcjdhTm5HVnJoNUJGNjZKdWhGR1NKNEl2cjN3RmlMNThFeFJ2bEpaOEk4ZXNJNUt4KysxY0hDNXFlU1hJVkFVKy9yeG82TnRsWDNuQWx0YXBHbW12eTNZbjR1U0o1YjhPK2xkekJ0SVUvWHIrSVMwb2JrN1J3cEtOTWM4OHpmYjVGc2dIczB4TjZ5MXU0MWN4M3dKWFFleWQ3aDZFZFgxSlU5NVB1eHBrS2VKenFyTXdQV0dGcmUxdUU1UFZYbzNYNDZ4em91bmFPanRZbVB4KzRWeDFqUGpOWDQ4Zldpc2RWQmFzZU42KzhOUFFqQ1JFKzhNUGk4c1IrOWZaNFB6K2JvTnk1b2tqejhBb0J3Tnd5RFpCT0N6MEFQN0JuTmJXOWNQK29ndGkvd0t5UTlmazdyQlR3NElYa2hLRDRwMHU5amU3TzFONDNyaHBza1VYejk5dTA2TmV4TllFTmJueFlYeEZzVHBmUGo2UUY4L1RzM0dobkhNKzIrYVlacGtKQUNqQ0twL3NkRnd3c1MyOW1nVlEvRDRORnowTHJZckh5Y3VCOUc5a1pQd3MxVm5PaHJQYkUzVjJib3Y5MjJERHZSVzQyTHh0b0xMRlJOVVI3dW92QmI0RGlYZEtCTGszMU9ZZlpUa0hpWHBWY2JGNDJOaldzakd0Y3N4SGdJdEk1bzQyMDlZRHMyMmhobkU2WlIzTGorOVNzelBQeDM0NzhnSmk4YkY0My9DaU03aUYzdk1ZSC9JRWg5QmY5dTZsR2NBdnN5enVMRTlsODF2cUxoMFE3Q3NVMlF4b205bVJPSUJrQTMxOENMRXp4YjZhbmllb2xkUE0xaE9mSjE1VG43UFZsVzQ3cnhVNEh3bnhBUmg4RkhWT0h5T2QwNEJlMHhGU2Q0K0RnTFRNVUxySENIZnZoeDBZaE4vZkV4QkpZWG9JMzNROHRHMVIzOW5CY2djdUYzOExIbkJPSEdIbmsyc0JBeWFRWEoxYU1YNk1BNzJKc1lFbDFrbTFlYkVOanhyejk5dlhyYUpWL0N0UjNFamE4WGRQdzQyWGhtQWtmR094My9BYUxyRkRqNGdsNXVYRFI4MnpjZ0ROZmZmekM0bk9xR0RkQ3N6Q0FKL1lhaExBb014VnpqdW1HbWNSTDZqUjhJVmE3dG8wQXVpdHhMYTdNOUN6V2w1VXBQb1NQNWJ0TWE5OTlQc3g2S0hrL1YyWk11eXNseTBkMmF2cm5WeGhOWEMrNlR1NC9tTnY4dWsyS2tIb0o1MXhRZnZFOWUzNk9SY01sRExvYTNWT1pySGFzczF4Z05NcU16QUdZd2g2YUQ5OGtiK0VzVVpjZnZNdWFraDhVNm01WXZlZE5oMzJQU2NHSnBPRGtTTEVQUGFrODdzZGluN2lSNnJ4VHdRYjhWSjM5SWhTRFY2YWtVenZGa2E0cHlab2xRblVqdnBYRk1WTk9FeXhDQWVMWHpVNUsrWjQzQlRsdEk3NlhoaEp5YTNYdlR3alI0Q2E3d053RnowdkVVT2tvMnFVbk5ST3RoWFJHNkRqSkdaWjZmT1pVZlZGTkgwYm95YVczNnNvOW94N3Zia3RLRmlKZ1FXeHpNbS9TbW5PbkR3d0huWW1uSDdNd3pYZWtHR09jRDEwSmxRTy9RTXhYRXlYTFJlbjgzYkhaVk5kNU5QeTRQajR0N2p6bWRvZTVrTVNlVDBzZXZhOUswMVFIQWRFOVM0b2VFbHZGelZ4UG5lQzMrS0g0bzc3ZUkwN2ZadmF2U0xwK3FDR21Ybkc3R3BkT2R1RDQ5YW1KeDR4K2xPZktjdXVwb2I1ajE0VklOU3RmQUNPU0UwRW9lUUo5eWFXY1ZlQTRTYUpYM01UZVRTelJPOFg1TUhyQmpuTVl4djc0WGpNdlJkQmVmdk9MOWwzdzV0WlFtMlo5ZXgwQ3BsaGd2MU5USHRKZWJuSjZxTnVPcUNmd0hZSCtlLzlueG9melphZXFrYVQ5Z3Q1THNLN3QvTGJPZHd4OFExL2dJdkgwbzg5WndqVkFXTHBYOVBSMWZMOFptZUdLVW1mNm9pMlVsUHAxK2hxNFNYZW5lYVVvM3NFUUg3cytleityQS95dDR0ZWJmNHhMY0pmNzVvN0ppQ3BxYmFTdHhwMnE0bTM0QjFtMTI3ejB1T0pxaGZBbjNqZDBqVkhKaytDYmlEMU1jTlMxUnpnd1BQYk9WNWsyaWdKWnh2MmpwdVZ4YWhHc3BLSzJEUFZRNVIyN2lySmdLakRXWk15L0RpZWNhVStVbXNaLzZ5YWRGMTdyTlBrU2ZXM0dpanZZZGlLUEpjTUtjeWxNM0pWOExsRCtSQmQwVnhRSUVWN2RuOCtVenRFZkxZeGo1VzRTSDRGeWp1SFJnK3pMWldEcnNSZnM4Z2ZZQTJrdnBhZHJHWlU0NmRhMDdGSGZkUTJVL2ZYSUFtbFhveFRXRGlXdGorUm1oY0d0Mm1xWU1CYVJmUkRuVk92TVE0dUZPYlozY2d5TWgrUDhUdWczTEVqWkU5ckk5NU5PZFg4aXJXWXZ3L3pwVkYvRldhUk0ra0RIZGwzUWJMaEU2TGU5MlMzV09TcGZRTTlCRmNrQ1ZrOEZVamdwWjQxVmxUWEU0VHV3ZmI1NXB5aEx4anBUMVNNbzZJR0dNWGt4c2dWbzc2aSsxdzg2RTR4UjkxcGRObjhGdk9Oekw0Q29QYy84TnRNMkZjWkYvZ0RKbWlmK3hWUGF4MGJIeVVQYUR1SGNOWC83MGgrMXJmcjR6Y0xWM2w3NGNWL1ZNSG01K0VXL280M25USE45QnY4OVF3ZDQwczZoV1I1Nno3ckkrV3ZxOXJTSEtydUZWNkErSFVGdjVnZktpRkZZK09kWkpQY1VmaFA4TjlJTXliNStsQWZyZVNSM08ycXZyVVd5MVIxMWk3MzAyMW14MkxwYkI5TEJmTFk0NUdWOG9QNXI2bjhkSnFTVUJYdHNzaHY2SHBrNFd1YjZRclZCWDV3QW5QS0YxUGhVbG9YbFMwZEFRUjA4NlRockNlcFRSNzh4N3FpNUMyL1haOXlyam9hTzFsaFVaL254cmRlN3d0KzN1RFVuRXVMZlVTZkJTL1VWdHdBY1VPcjg3UitibU9zYk1LdnhUaHhkdXZXZU16eWFwVlBtOXZXK1puVGt3UVdHLzN2dDdkOW5HU1VEbjZCNDJFYXhxUnpGeVR5N21rTnN1dEozK3BYUDhwZXRBc2FHWkNtMEdvMk85d0pjNlBhY0Y3U214MTVHQ2l1OWRyYnFwekRuWkdpanA2ZDB6OFJFYzEvcTdaQ1N5Rzh2dEVRQ0wzOElQenYzVUhSK0hNTnJ6bDhROGFCc0p6T2RJWGs2YU5mR05TaXVKbC9McktSMmx0ZmZicFQrS3EvdEc4WTIvSnp6cGxXaUQzUythTlBjeWU3aXdmMFBlTm82TXdwZGR2K1ZzWTUvWUhTKzBpNHZ4R1A5VGJ2MThOOXkxNzlUVzhma0N4Z2Y3OC9HSkNselNvdlZQZFJHdk9mNWlmUFdLREdkdEVYV1NMZFUxRjd0RmVxczJmdnBzek9ybGNkOWFuc0orS2NZSkxuZFd5OTg4RzZjaWNhVGhIL2V2YmtIelc5V242dWN3dlN5T0EvMnA4QnZ2VjYyL2tUZ0xXNFZ5a3Q5eVdmby9INC9IdmlRK1EzalNSWGx0S1h2aUM4OWJOQUgzaFRLUDlVOVoyWVp0YWt6dmEwM3BkbXZrMm1IWmRvRTJSbkhlbCs2eHFZN05iNSt6M1ZaZHhLRTBUSXlwdkRldExIdzdIZmFzMnd6OFBCczNxL0V2ZHAwdjR0RjNvVHJhcjI4ejExU0hYVk1WN3plM1gzcUdMcllPNm1KZDU3YzNkYVVGRkwrWHZueHR6UTJLZzdWcTR3SEpVdW0ybHNyK2k2MTBuMDdxMnJJTlZVclpPTXZXb0xBRmR5ZGpnSDgranBYYjN5K0hpN0VwZUg3cGRyKzBsMGdlMlZrMWhsZkJCNlRQSVpRSEZiNnBuai9VdjVmYndXWTJzWXJpQ1pTNjJ4c0d6ZHZHUmVQUkEzei9QZlREMjBqZjJFRnk1WVNKWCtrUk52endUUnBOQU9yaEVkdzVScnNMSkhFVzZzcCtMWTBIVEYrUCsxUzZRYVZZbWVuM01rbDBnZW1qL21aYmMzem5vUDVNUmZWQzBZOUpBUm44M1I3Zm94NDdScnNiMnd1U3FhL2M0eDVjNDRGcmRtWkFHdzYyaHZmT3VmVjZSVjhQV2lxS2F2MzdxU21PTW9nd2pBaFVwdXpyaXNtV3JPZDk2eFp0dVlzcWQ0bytldlQ5STMzdit0NjBMYWRMWlJKRFpjUDJLNXVVeXNvK1BUVnhiczNRRFRUMTNwa0dYQTVpZWlTQUNSWDZFOXhvczBrUGZISHVhRjYrT1J5Z3FvM2JSU1VRWGVwejJOMWF3MzZJZ3BFMzRJQ1lWKzE3dUpTektCTzdaVXF2aTk1ams2WXVQamlMSXpEU2ZsbHdYV1puQUpaWnQ1clhXQ294d3lYdTc1eEM4Ui90QjVJdGxXNmdMZnByRFJuQ1hKbDZwVnFKQ1VKWCtyZmhNbklYS1ltRml2byt4RHF1bmdnMUVRVFNjTzRqbzNZNHdBNVFCVGRuOUdhcjdsZks3OHM3WUdhRHhFSnRDaVpBRW0vSVdpUm5JbXFScHV6TGU4RDNHVUZWUkxnMDl4eVkrZkozRGcra0Z3YzBQdVlUTTJNTkRseXl6OE5CeW9iOVVXUU0reUZja3hITWZlajBQTFBYNlVUTmU2cWhKSUNsQWxKSjdLWEdlQTFoU2FjS0xkY2tTcTl6NXhYcnF1QzhnbzlqdlRCb1M0ckMrVUQ5UDlhWXIwb3RIVWpQd0RMZkZ1Tmd1VWZhVnJnR0t2M1VYRU1FU0I0UjQ4elJWQTNBWjVxSEtta3lEZmVvVEkyTXkzbEc5RzhvbytheTdUaTZDdVdhNWVwSzkyQU5lWG1XbDJHUEdZVlZhaitCY0R1YXdQMSs5NFdNT1lXT0dPUXBOZm1acVRZcDFuSno0eGdLT0NCRFFMbDNqTTZnT1VYN1lnRUx5dWZGNEVrWEFhU3JwdEgrRUV0aks5U1ZXU2hCcFJySUIwMjlnM0NuMG1pMjBkWEJEdEVOYnNGQjViK3pKQzBxTk5MYlRSSkJrKzJMV201RndmTXkzU3RTWXM3TGdySmNMNm9xK1hZUHVXd243VWlnWG9BR29MdjA5MEM3U1lDOTZIdmtrTTNMWlROVEYxTk9sa0Z5WlZpVUhWZjdPL1VkTEc5N0dlMFZtZGQzMEI2UlJjQXlLdmdRbGFybit1WjQzOW0xYzR1ck40dTFEU2ZFNEphaUtzL09IN0ZPbXdGcldNRXhWMGRCK3FXVmNINmtOeVNqNnlpTmxuVmFxWlNhaFF2RHNjQTZ1Z1lHN3QyOHRRbmFRMVFERVdKZDJpM3FFQlo5RHg4UTczR2ZYS2JYS0s2b1d6TzJRYmNtcVlTVHVVeXZJdGMxbTRoT3lyakw0YnBkOUVNaVU4T2xldWRNY1A0dU85K3gxZzExKzFYMHMwWDdobnJwbG1WZ3JoTVo0NVAyRzRLd0kvM3k0TXVCcHJvelZKRTQ3S2ZTY0o3U2Vnd2tQMGllTU9UL3p3dnF0SlZrQmljL0dEaFJYanNEYTIxTEhNeFBrMUxybXJ4cUZlMEp4aFdxYzFnY202OGswOHZ5alBaOUhYYVpmbHFUdzdSSWNtTDFBY1lCYW1QQjBrODN4dzNiNXludjMzcUVCakM5NW4zR2lyNmtSOVl5RWJuV0lRZUdwbGsrZ0hZRS8xNHRUWFBqWXJzRHkwMkU5MXN5THUxMWU0d3Z6clV4bVdyaWNrdUhJaTljdldOcXJwcTAzNXhyakFmaDhzdk43Y2s2cjJwZFVkNGFDdlVRelAyTVFnZEJHMUpYdXUybHNvODBVbGMwSFE0OFM3M0h2ZEN3THVPZUl6M1VsbU10OXgzS3ZTWHZVNlNMeFZHNmJEOFVNbW1SODlmV2hEWWpvbzA5TUx5Q0RtWlBkMUNtWjlEV3MyOWFxRkpWRWdmNEVMelYrcUFPdThaMDBiVWVoeTF6NnZjcC9VZVVmOHkyNjk0OVBiVE5qcHlVK1ZWaitiUHk3TmxlcmlmM2lGU0JRNmNmdDZrcWFxeUs3eFo5ejJxUE1nTUhKaGlhZTNuTG9NbVE5dW50UG1rTTc1WHF4RGgrL2xSdHYwRnRqZnFhcEJ4SGJFWDRDOXVjRUhpeHZwbnp6amN6dnQ2V3UyYUcrck9UUG9CRmV3eTJocXBzSzllMSs3Q3pvaWFLd1hGZGl4eW1WcVMySHF3ZUw5Z084alJTclMxNXgzeUgydlpCekp4RmJVZGxIV3dObHBqN3lHVCtlbHZuWHRsM2xpcW85cmxIZEZyWVp4VVpXdkxoYjArMEUrTDF4WHlqcWV0WUdzNExldzYzTjhwaFk5b2tsZHN4a1g2cGNoZk9RZllOK1JhM0w0a2ZJRDZDdWdYcXdrSTJWOVpZUzhNMTlicTFmWk9aZm85Qlh2OWE3aTlhSks0aW5ZVDlvVHEvYzBMNktYTitPS21yazd5K3B5bHpWUCtFL0hFbVliVE9GeVU5MVF1ZjNHKzVKdlNGaDJ2T056V1UwUTc1NllnUDd5a00ySDdDOHBDQnY0bHFxcGZ0VVpQN2ZlaVNWa3VFamxEYnQxNE01YmFFOUFtQnYrQ0xEMHpmMmcrb0RaazZjS205WDlQR3o2bXhYWEk3WWxMVWJqSDFUdGhHV1hiV1ZiMUpaZTBoSkwxdzg5YUh5TTQwL0E5RmJlUHVXVnVKNnpSQUFuM2svcEt6STMwM281MDV5aVYwS3QwUXp4MVJ5L3hBdW1nREcxZk5SZFp3NTVodDFISGJKVjZ6cTRtOW5RVzlscnhud3IxamlEM2lVVUlQYnBCcFVKSjE1QU9FM2hxanRCZSsrM3JldXdaSGc4cWVSOUVNa2JQbUtscWJzZURiZDZpekw0NlNtWnpsUEhDNEZQdEZ2RjRPMlcvNUNFVk5oQVJGejNLWXFIZWczdUFJSi9RY3hCdG5mdFA5SW9ua0tKR0Q3V1NuWEs1cEpUN2VJSklzOS80MVYxZDJVSXBDN3h4cnJOSE95eVhiYU9mbHphRm80emhSMjVyZVlHRDYxbGE2bWQxTU9uZW9jcGJaTSsvWVRRMlRNV3FxaENPZUpTdVZ2ZWxDQ2dydElYa0QybnZtb0tsemFFRUhxSnRzYVYrWnFtWDRQWnpIazRaemJOMldtbWxTMk9HNmxncWl6VlFTZTRtdXpwdmxSbDhhclZ6TmlDWVVSNGM4RlNzai9VL1VlWWlqWTN5RWhvbW9oVXQxTnRYVWRZNkRzMUk1UEo1K1NrMUY4ZHI0c29NaUxlaGhFaStWMllaR0VHK0oxQzY2UXRPano3NTN5M1Y3bHI1SjNqbzZHalVyMzZSUlNWTXEwbmErbENPdzViUVByejVsaHNmQkdXazEzbm5wVE9maTZraDB1TEtIMDZNZGhPbHpRalBQZE9ZbGNzdWxUVjd6eU4wTjB5MjU3TUZXUFRNMFZya0xETjlycDk3anVsY0h1N3phdkgreWcwTWhUeXBXUjAzbmhpck1kZjJIeWgzcjJRNGJxYmJJSXpvbEQ1NlJFY1BKMXZCYXBPZlBRMktPVVFkMDd4WjZKU2g2UUh1VjhjMDg4NjRscHp0ZWtIRUJuR05udFBmUnNyTitMOTMwTWxOMFhhUHdodkw5UkNjZGg4SkxMUnBtNGlqK2ROaGZrOVFIdE5lVVhvb2JPSW9UalVlMVdiNHRKZi8yMkkwZG1FK3R5QktkTXlKdjBNUGxHeUFYZU9FanE1eWxQeWFwczArNTEzWnNyMmtxY0hXZks4MVFqOTFLVXRlUXNxYmhZSFVkanRLcXh4SHBIdkdlN2FaU1o4Vlc5QXorcnRaYlJIZ29MREY2MndTeEpKa29VdTRSNGR0U2RFVStjRjRSajNmNlBkVTVQYjRrcU9sSVFUL0cramQ4WDRIaFMxVGlXK2hKSTZzNE05cDdnUHV2SVI2T2k0NC85TytGTGZXb05yZTMzczdCS2MybVYvR2N1TDU2QlU1Wnk3WTQ2U3hrSGNFMTA4WC9XRFNMSDlkcWc2YU9UNDJlbGtWRWE4M2NCdUJaS0xKNlY0NVlJWmw4bThzVjFnc29Tc0tPZkxPdTBBTjdnbmREVHhpaGQ0Q2I3ckllR2ZVZVR1eDFXdXVWb2xNWjVxWWkxT0VlMmNEdXN1MDRKQW9GYmNvdHRCZnZXek9GMHBhOWdQWjJGNkNiTlBDcEV6cGwrVVNpMklpMlVEY1YyWWM4YW9rZktHL2tkblhabzBRNnNTTlJtempGVWU0SDU3YmcyeWcvK1J3T0hNbnZPN2ZqZWFZclRkeDVCOXFUMEo1dFB6akwwZDZSeElHcGl2MUlFdnZlY3JpT2lLN05teWZqTk96d1BUbDlESFZ4ZE1oTGsxRlB3ajM0NUVsRUgxZmhyVCtOQmFubGoySmR1WGNRblNBZllFQlN1ZnBnK3VUc3pDOGhPb0VqSjVRZXhoMzhmdVFacU44Y2xMSHUxbElobmZaYVMzOFBxT3hDblg0NktNT2hSVzhreXFORFluNHowWTZ1RWZXU2V3b1JYc21lRkRkeFBjdHJwQU5RSjBiZXJTV09JaU80Y3lSdmh6dCtjVGNHOGZzeTlkQi9JL0plalh3KzFneTRIcGJuUGN2WVRoSXZjT0lUcmlVK1BNWHF1Si95RFluSVlhUG9idkhGWUJQWHluaTFYamptTzVJVU1tc2FuUW5BTFF3ZmNHQmlqQzlCSTMxZWoxN2d4Y3pOQnltcWdhS21wcm9rU05SbFhKV2F3eEVjNUlMZm9XcUZQRW5raUJsVERvNndnWVA4d2d3NE53M1Flc1hCWmQxQmZTMDdlSkFzV3kxbzBpLzlCMGRUWFhmWm1jZjJZbURpSUp0c1NwaEZUTW5IMmNycVVJcFJrelRLTGdzYXNFTHE1cDFWT2FDdkM0S2czeUNzWEM5a2UzenZTQ0N4Mk9RUE9zWkVKTm1yS0JqRm1zZ0VEeWZ4eFNRMVFGTU9IZTdPU2VWaCtWS1k0L2haTHZBbFE4UU5PZ01QTlJmRDVPeVYwMUtVbTRiNEFKUXo5Ymh2RUI1R21jWWVodU5zd0ZEeTJCQ0RCTXhXRExSUjA2TTBOeEdoaUoyUS91b1N3V2V6ZG82OG5TeGVqMWU1NkpLR0VoZ1RHbGN6NXBWSlhjbnJyNkViVXQwWGZ1KzVlVkNqdGxhbmNCVnI1eUhQVGJnMjEvVE4yalZ3aHlNVk9JdCswUmlmdGZ4U3YyOTF0RXh3bHRObzdlSG5mWXFUb2ZyaHNqMUtOR1gvdEZSblZKWkFNZHd5QWtpVGV3RFZuYVYwSTdPZ2hlTUJ4a3JDeS9NSDlNemxtWG0yWnpWaEFZZStLZ0haSWhQVm1RWlk1a0o0emRMaGNwRTUyay9KWVVQMWNKdUVvbWlBWFBQNkhwTWM1R21MUG1sQ0JWM3hoL1RUeHdGcWt3M0hobk5ZYldqdTlzUGkvb0F1b2U5MTlBZnhrV2MzSDhOSE5XRXVuL044T2NJbHV0SDFISmNYMUVYQmgwbzVQc3RKQVB3Qk5ibGdWTXN2RXVYRGYyV2NRL09LbUNjdHcwOVNGTjRqcml2Qi9SN3lORFNGa1l2cEhZZjMvTU1IcHVGWXNDN3BXbzVuQ3pyTlc1MGpPRHdjSXBpSHJHeWpkTWxsU25zb2JPdE8xYTUxbTgwZEtFZElpMlZ2eVRmcjYwb2plZkVGWHdiTWZsOE80Z056VWV5RjVOMThLNGRZU3poK3o1bnp2dXdqRXpRYm1QQmJkU2o5TEkxUnEyWFg4QVp3N1Uxa3hxdG4wRWc1QVlLMVpaZ3E2aFA0WmVoK1JwTUUvT0p5V0pjY0NPWlZEM25vc0pTY3lCME9Gd21FeDNRVlRueUY5Q1I1WFRvMnA2ZHVSZFFVOVYzQlovUkFwbzlDUFV5R3VyTWNkWm5PRGU5UTljTVNWVFhnTnZsTGZQbnIvV0pCVFg1MEJPQkJrNWlsMzFKWU9wZDNlU3R1dEJmc0JkdVVCcVdVVlBjL3V3Ym12UktOSHEva1lOY2krVGNPdVp6eFlDSGJlSFNRUmpPdzdFd0FGODQ4UVJ0NXRZZDNmQStaaEZ3VTVwd2lPNU5Vb0huOWtCNzQwZnRJK09xTnZxZU41WXhXM3BZcUQ5RGhuaEhJcmpIQzFYV29tcDF2c09oVkwvRmpRc1BCWGRuV1hlZHJ3alk1dlUvbXI2SlJVcVd5ZGlRcVk3eCtpSm9OcW80ekdaTksyT3pFL25vdUR1bDA5cWp5NUhaUmtrVTQxSUpjUWsyVVUzc2gvV1cwaWJ1UnpkRmxkaWhNaW1VWDVHL1VGTmRtOGNkWHdOVFFhWnpVVkxsMGJwOCt4Tk5XYzNPcnhzM0gwdG8wSDdTMXhlREo5SHU1Ymlrblp2K1o5YkcwZHNiNjFwWkt1cUY1dGZ0a2FzTTRWSWRkK04vb2N5c0pEWFZtM2VMalBvNFBtWG1oKy8ra293dEorM3Y5NDkzTytBdjN6eEpCb3NuUjF2QXIrNGVUbUlONVpDaXlqbzVtdmI0bnkvT1A2T2lRckxsV1hpNFMwOHA2ZFRvUjhhbzBSdk01OU1xQlo1UG9VWlhQcm9DcHpPT2s2bFVhenFrZEh6MWptNlNHTWtvdFpSUS9JUCtBVDVZdnVoMUlsRStQMjhxRnowV1N5WkVmUlhYYmkyWFBpV1Q2bHhRVm5JMEgzallldU1RUDlaQnZnVzFpZW9SdzBsOTRwbUNBd2xQanM1NXJrOUZ3VTJFdlN0NDdMb21ma1ovcHVYWWFQc2E0dytFeXBzcnFwZjdRTkFzZG1oaHZ0VkVxQW5NOGpLL1VNTE9CdDFSbUczcWtBdm5CYUNmQThIWjRmcVEzWmszU0xEaS9meEhMYkJ4ekl2Y3VsbElWS2tlNk9iNUwvRXZvcGFRemdmeHdqeTQ0cGJwbVhaK1V3eHc3VVJzVkh6dlI3eWl0NWI3TnV2QXJ1T1BObGhIZ1pQRkNkdVkwYzBaeU1PT1hrS2Jncko2c1ZMcDVkVVU4VEFXZWQwYlJEZU52b2NST0JSM2hWeG9mbDQ3Rm9MM1BWTW54OHVSNVgvS1htckFuYVRONlBPcDVNOXNhZ1FiTVlINlFidktyWmdNekd6d3cxMVZBeUhCZklWRmVWNitsbUcvWkszL0pJUWxLRktnNU1FNmxtOGtXVXJTbXVrMU42UjR3TmdiaFV0WFFWZHU2ZW9ldkhWNlVTdW55NnlKcVMrbnkyMUg1TWpNVXFhVFB1RXVKNkhYVUpldnpoU1VkL1hLcWM3bGNZWHZyRFI0Z041cWR1V3VOSVdXTTFockVFMG9oSHEwTkJhUlE4cG4rQ1BjMUZFZHdoM0hVR0VrSmZMMnlUQTdUdnBEVXRsSzVDaWRaaTNRenFwbHBjc29FdDZRUGloS2phU2tORzF2VStGcHhEWmRoWWJnOU5xMk9TdXQzcGZJVE5HWlVFM1hqeXVWSTZTRzFlR1d6TFdkdy9QendiRGdaRjU1ZVhrSVhTVU5pQVorSXRsTEpRelVRUHB3QWFTRlpqa1RXeU9Fa1g1WlY5TDdCejRxa0Zzbkhld2NsUWowT2E2TEliS29pT3N4Q2tSSnZxY3dUWFVFYWlzQ3dMcDVSamUrMVhFMXNSZERTd09QSUI1eGF5cVNtRnIweTgrOVIrdU93K0FhbjBjcVo0WTh5Vkc1MEpEMnlMb3AvNXNGcVhVbFNIYjY1VWlCNnF5REZnVFIwY1dJTE0yZSt0ME1YV2tzQWw4UlVEbUdMUklZNjJoeDI4elJwSE9WY1I4OXE4SXJXZk1md1ZFN0hsWFJxRklVbTZ6cFpSa2tpMHB5V0xxWGNmbWt2YTVQWVRzZ3MzbnFzeUMxOENGOHBCZWJMemJEY3J4NU8wekxmZFI2ZFo1UExIa2ppNEZFTGxTOFhPSk5IdVhLWDUwdG1DcG8xZlFzUWE3czJaUnZpbHVMamVkb3RraVQwdHR3dFd6aDFwV0NsRW9qajVTd2xtY2tsZUJYcndHbmV1SnlQV3ZYNGxJWGVpanVjSjVvNkNUUUYwanQ3cTIwaEs0cDNjMnZaMDBUZ2E3Nk1ydkZoVW8yM2hqZmdra1pSQW1iNWlwbkM4L1Q0MG9TNnlIdmRLVVpaSHJBNG0zM1c4cklXeE90WnBaeTRPaVp6ZVNQamFkVjdaS1JVcHp3dlNaYXFvWmN5YmVieWl5bnRKUERTcEkvY0RtRVRSbTY5SXlXY3RlOXpKUjFjVW9NVUpOUkc2VWs1cnFCZWdwYm9YRFQ5WGxLVWduQjRaeTRLeGRlWElQbkgzUUNjeXppR3JwbUxQL1BMUGdsZjE1U3BsbkdJb2dIb1JJb2RwNmIwcTlBdjBYT2w2THlNNXBQRG9DZkRYSGJLME1iejFqUyt5eUxRQXpNclhZQW5aUU42bVk2aitiMU1Ha2V1dHJEb1BmZDRSbi9XbFc1bWkvbjRMc1hQQjhDR3ZpenV5dXFRNHE3WUdQYVRxUXFmdDRydmlOK0E3dGdYWFdBczN0M21rT04wdjVyaU4venR5UXY0dkw1VDA2bjQvY2tDQURMdjhNaTFsUGpTdnBxTHZZNk54NlNGTWltZk9TZVVZZnprRFlvMFNaVG04UlhmU2tMdUVqbnpnaEV6WTI5WmVidHQ2U0J5MGMwaVpMZkpEUjJsKzBMb040MmpkMW4wd1U3UDRtZnZtamc5UDNlUFJOMzc1RHFKSHo4dUdyNGVlSTkybkRTdUc1ZVhsNnZnMzRVRnVrM2lXc0RYdTd5dHVTVjRGUlFRWFF2b1p6MU4zSERqSFJEbXJ0WWZZZ3pXS2xoN2dYVXRETWs5SXlHd1Z3RzloK042RlFnQ2hQZGFnTXlCNTd2YzJMb0ZIeFQzMjhUb1JVRndiZUJmeGU1YmVnZkdaUlFDejh5dWhiVnRSL2dWY2dNTy9FKzBDWjhnRUhFV21KZGhoQWNTUG0vU3dQNEYzemlDTHlIQi8xZ0ZteFRZZUtaTFFZODhFZDNKY2kzOHVxckQ0S3J4RlU5SVlXSGVUT0w4NmRiZUdQQUo4T0xrUXRqcGllbCtyWnVoZHJqaUpwZ1hqY2FzdldaUVBZcEloY3pwVWY5bmFHSGdCWkQrLzllU1JBanN1ZjJJNXFJb1ByRkcrRm9OdVI5ZFVKd2FhQ01JMGVGUEY5d2RTSGdKK1BzVmZ4M1NxbEU4UkdSQzNrQWtDaC8rQzdmd0hEN0dNcFUrcW9Ydy95YVRWMjkwZW9iZi8rYU4yRzI4eEs3c0EzNzRkKy9Ddnd0RFlPdEJHZ21CYlZ1eGtMaDJiR00wQ2w0ZzJGdDdrd21NcGhTZ21yejY2NFNlWXljWFFocFplbUpmQ0JIY3J3dkJRckQraFpMVjNOZzZHdkJmVEFoblN0UC9uWXo1UjBYdFVSbExsL2wvVzhxZXVhZi9DM244TDk5UXNzYS9lVC81Vzh6NVRTMmUxUm5uZEZ1L2tMZHE5eFNEeTI3Y1VVamp5RGJSbDNCTHJnVjhTeDM4TjN2dkhkSllOUmZmclJvWHEyTlgzeEYxRnVrYjNiY1RlME1KNWxMNGpvRWtadTZGc0xHL3BkN0d0cTZGWkpQYVAwcXZGUWJzYzI5V3ZLN25QakNQdnhXbVNaUW1GWmgzK2lid0F1ZENPSC9ETGdSK3c2UWdUdlRBdEMrRXB6Z01QdXVKZXkzOHgxV09YSWJEcm9nMXNWcmxBNjlXY0dnQ3hYOGdTSjJRem44dC9JN0IvZjc5VW5qN2t6QzNBOHZleEVJWTJJTHBlc0FTSW50RDBINGw5QVBCM216Q2plRGFHMXVJa3pDS0JSMkFZbHZpRUNwU0QzNnhUd1FQamdNeTRWc2FKcllsNklFbFJIb2MyNVlRQmxmQ1QyOS8vQ2ptZm9VUksxei9JbHdWKzM5RmZ1WGV0QVBkQUxaMWEyZnc3V2pqQlFuOS9LcDhONm13YXJ3bDc2OGErVERNWU1WOW1IQXd4MDZFMS9BUEZvWUtqVUFCWjVwMkhKTXJUVmNONFhlQitOMkM1Wm5KRzJIRlhMVEpUQXluOUI2RklFeUUxM0NMcFZoWU5YdzlXalZZU041dzd3dkNvKzRCWWRWSVhGdW8zQnNxK0dtY0NMR2RDSWluT0xpdW1NVWxvYUFIUW9na1dBa2dPN0M0ZjIvMHdMR0ZWNCtRalNGU29FMHBySmo3UVZjTllVV3VEaTBOSlZSWEZ3UFB0RmNONGJYbE9YUlFOQ0s3NFBLS3lacGZvODE5TE9PYldkZlZQMktNQWNNV2REUXVSQ1dhcFR4bWVaa0NXZWdKdUNwUTBkVkJVbWFXbUd5Z3Btd0lWMi9nLzVjL2V2bGl6REJJZEMvQTNCT0V3YVh0UjBrbTRIbmlveXVzVzJQNWwvSy9YMFY2a3RpYklJWTdiU0hhNWpiNkpFcVF3SUFVQlduTEM3WTY4Q0NMb3dHaENSMUFoQ1ZJV0hpeEVJU0ZZSWIwNkVPclYvQVNRWGQwTDRpVHNrZ2dkSmdEK09QSDkrL0NxLytHZ0VJc3pXM0gzdCtoTWE2RVZRTlI0dmZ2M0FJNVNQdUM3OFZKRmtIeEV5V1hYZ0M1UFJaMEl1ZVNNTHdRZHE1bnVzTEdma3hqT3hhODVFcFlyTDBvZ3ZZLzVENHM1d1F6VElGRnJIWEJTMktCdHY0b3k3UUNreGk3WmxMRGFLeW9JWUswdElkVTR0RXRZaVhncW9ITm5nYVJXMVFwUURJcjFFS05oS3F3YmJnUlh0dmZja2tLL1IxaFJjS0NxOFliUXZUVk45aExjTkY3Z1YxQW5JTlh3K0o0SzZIb1loRlZxRFg0WXhWcHAwbjZGSEtaU1VyNFJUTkJ6Y1BQWFhxTDdENm5KaGgwQTkyd1FSMm1LYjc0QUdsMUF4QitYVDJHMjhwaWhFd01NUXRsajZ2SEJHSTY4TVpHOTJCYithM2FjUjIyMFEzYm1JaWd5Vko1b1piZHZNY3FyNzBpeUlIY1NBZjlSVUQ3ekxKZ2lSY1pFWnAveFhCMFRGRmF1M0k4SlFHN2R1QS9TaFIxSEhjT1BWQk5VTGRmOE85dk1LQlFrbnZCTWJCZk1TeEs2ZXBjRGk0TmhGUUtUNXNDdHJOcnJaUFQ5a3MrTnZKSmtELzJBbWNEdmw5dnYrSm5uUFBCQ09ndkxyVTVxUUJtdEFyRTZZVmdwQW1KMStoQzhUdVV3VFo0Wk1VdjlXb2dmVjE1WkhxNmk1ZVlzS0hBY3hMaE5iQUR1bWZ2TzIrRTE1dUMySC83dFgrcC9mZlgzMWVycTE4dnI3NytmcmxhWGYzR2JYRHM2dTN1K3pqMVdiYXdjMVpnZjJRMnY4NHJodjlYajFwbm93Y0pkTUlnQTFBL0VxT05maUNzR3NUQ2g5WUJvUVk2Vys2dnNWTlFGL2w1YkJIdFJsK3VlR2ZZMjJFZHRPSjNBVzVUU29aR0EvNk8zUUVHRmNYWGpPVlJPMEpGUHBBUjEzWVdDNzhMU1RpSnc2QjJaSjdlYXdjblgxUGtuWUt6TUlkd2lLNStRR3hONVhaeXhaSTZDVEN0K2E0T3pmNEM1UjVTdEdqQzQ5b2J6bVZ2QW4yVDVWUkVwQzByZ1JpNzRrM3Qra3VXMmRyT0xvUlhWSEJjLzVMUFRuNkthejVHWHdrL2Z1UVlldjI4QXdkSmVnMWh5dWZpd0Q0RjZYbHF3YklmdllEbm9aTHVKemZtNSs1UW5TUHhhaE1DbTNHWXdsMkE0aDNDcW1GYlhoS1N2Mjg5ZTRkL3IxR052R05CUE1NM2xaL3czdUVaM3hCSmxNUDRDOVE2cHA0VXY3eU9QSFBOZnlTc0dtbE13Y3RwOUhkTVl4Q25adWhIT2pZVXoxSzR1WE9VejhydVI5MVpNRUgyTld0YVErTW1DQVV5eERrSy9tOE9tekZoUWtaTy9xOE5uZjExa1ROT29qNzNjbGxnUHZjK2xYNUgzeU13NEdobHdFdGV4b05kTmE2TFlEUkVIclNUTitoWE4wbWkrUHJ0MjNWcTJKdkFoa1JBcE10VnZEVlhqZEpVQ09QOFRGV2hqVGllRlVLRWpza1RUcGdqRzdna3pDOEZQWXFBWjJMQmRpSDhWSDY4c2FNd2hxTEVneHZrMkVuNUJSQTY5US9zdlcxZUNQaEFxQW80bEUrMWNGUEI5VUxBYXdEZ1h5Z0RVdmNPUGgwNy9RNWtvOU52NkNiOHk5dS9CSlVVWFZDRTE2S0x5dllLdWlCSFYxSFV1QkJXalNvZzZPZGllc3paeDJPMk1qU0VvUlFUcmdxK3daRU1Od1JXTEd6MEhXTnZFaEYvZ1hSTm5JUWJHNTErSXEyRnpqNnZrSWdweFRKeUZaa2JKbzE2SllpTkFoVC9oUjRVZmIxTzJVRjdaWTFpR0VXSWR0VUlnMHNjV3JtTTBvMWoxK2pKSWc0SFIwQlQ1VlpORVhDbythd1NpV09paC9aZU54T1FDYXNWR1d1MWFrQVhBZjRYRDdtQ0crT0VpZkNQcXcvTmI4UW93ZlBYVFZibi9DTEhBQUp2NTNELytyVjJoYSs4eFBhUnZmRzRDWDFzbWFJdmppT2pFbkxGWXhBTmZuemx1akJaZkpvSk9IWGcrUHFPK1BQNXhuc1hlRUprQ0dMbzYzYmdsYjV4OG1qWXFoSHBpUXNOR2dhd1gvOWhmYzFuOTZDbGdpaVdMcWgyVkk2YXlLa2lZaXdhRm1RY3BaemhNdVFyYlp6YUVlbFdNY05tZ1htNTh3SXIzTlVOaTU4OE8yUVZHZ3p1eVE5cjhWNy9xL2RZWUorTHJyeENmQzI4Tm5YZkJxWWVZMTRWZmhmU0lQRVNhQksrVGdQdkcwODF0VVQ4QjRNdmhRaWg4Zkw2bzROandYVkVCYngvZmtXRHplVGhzK2NJRE5uL0l5Nm9IZTRuSE1zVnJuYlFESDFOUExNanc3NXd2YlduTHNLeGd5QzZ6dWU0bGpuTlFhQWYzVEhNbjhoSHhtTWZQZGFBMXZlVjhPb0tuUzRjRnh6d05hZ3gwbUFkaEx0QXdJY251ZFFnaUh6ejUwSjFPZlk0ZHVWSFl0Z29KeE5lcm1CWUNnbENFSUNlUThKWk5ZVGYvdXZYZjd2OC83Lys4OVZ2eUFFTUVxUkY5TUpBeUlTSCtSU3FndUtieWtiYTM0cWgvKzBuS2gwcXFMc1craHNuRklZZjh4QVgxQ3IvOWhQODgvOFQwaGh0S3o3c0lXZFpwN2IyV2NUbGt1VW8ybklTaWtuRUVHODlsTWpFaTBXK0lVSUpwTk9xWG4xK0Q0aUhUN2ZpaW96SUN2YlhYbURaK3dLRnpDdmNSbDNxbDRmbVplL3FwNjgvc2R2MW14NEkvYytTZ0Q1RFNydXhhdnoycHdHbEN6NE9aL0VHQjJiL1V2dnBLL3dUZzF1Q0ZoSVgvRkNJVTlNVjlGaFkyT2JHUG5VcVd4ZXBvTnJtVDJ3dGhoN2l3M1J0S3dYWWZyTFNEVG5MZ1ZhVjU5dGFHT0Fudmg2a09saEFreHV0Z3JGbjBRK2xFMklUNTZMR1ZacDVoYUZIQm1LZFJQb0x0NHBPZFd5dlhpUDcvSGZMRHJJM3BVMkNEeUF4d1dkL1FQU1VRU3lRZkJKTS9qV2UrbGVyM1UvL2VmSDI2ejlmQy85ay92WG0rN3NmUE95UDN0WVd6RTFJWkhQOEY0QmZrTVZKOFBuWE9FeXZWdFkvWDY5V1YvQy9iLzd6VjllUHY3NnBTRjM2ZmM0Y0xiZlQ5UDhDK0F0SzV1REhRVnFPekIrK0RLRWF3MHVxYnNJL1Y2dmQyNnE2Z0VNSWh6Q3drWS80dkxJM1FuVHdRZ0RnV0FzZnBWRUFqcW5ocStJYnhwU0h3OXA2Y0taUlVFbnlPSituanhvUloyUitQTGV5MnFRT3ZKTkY1c01SNi9SSVVnY2gwS3E5ZkRZbHZjcEppVW5BWUN5TE00d0toRXpHa3FoRDQvUDIwdHVmQkd6OTdsdzl5UTBLbEtRWUM0WnVyb1dkbDdpQ0xpVGgyZzR1NEh3NHpvaWlKY0tPWkM4RUdUTGkwSGRsYjU4N25NOTVtK0dTTS9qbU9MMWRDSyt3MUllZVlyNHgrRkFPUlpDcFRzajlselJnSVNFYis5eFpNeVZJRlB3dVZ2SEgxZFpSYnlLMkFVcUM0UUk4ekRsVnVCRVl4c2taOCtWR2NTbERyeDlGbjJucXlVMXVOY2FDdnJFRmV3K0I4UktTbEtlakhCM2RDcVBFdG1qQ2lnQkNuT2NTQzlIRzNucGhHZ3Qya0d3OE82N2tzaFRaRDlYajgvTEpPSGV5U3MvdzBka3EyaEQyZ0RXMzZSQ3YwSmRyTStBS3ZETUhCdWdFOEIvZmNINVJJdWpDeDlsQ1FLa1lrQmJwM0tjeW9JaVBUOFpiMFFJNnpvYkhVNks1b0tsT1gxbXRHbkJpbW44aFBJWWJ5by8vRVF2UU5hSm5BaWVUazE0aHg3d3VRNGdWVGtYY2pZZ241aGQyUy9LSVczNzhqOGN2aVpEQ0VkRXRkTkllK2w0Q2FTT25Xd3ZITHJFQTFlUGNKRUsxRVltTFJHV1pUTXBwRVdobWhzWG14Q2RSWEMreHNXU3ZHSWVGNURuMjlRRG81cHJvQld6TXZpWTRLYnlWbnhpZkJmL3p6WnN6MGg2SkhzVHp6RWtFaWY1N3hrc0tLRTZWUEI2VVM0NmFOVllmc2tzNGpaL25FRkF2OUxnTm9MNTRHYlZYOUREekdlZXlsR0lDWmQ2SVJpVlowdVBPaFBLdjJSTTNOcUcvTG1Pa2tHaEhja1dLUkFYQ3NOWFRYK2J3N2Z0M0hqNWNWVkJrSVZZL3BrUnNWL09BR2NhcXhLamZGQkhvUDViamdZYnp3aUN2aGZpMGlWdzlZTUZpZDRSTDZTZ243VjR3MFdPZTkvRUpQRldmWE5vREg3R3R6b2gvUVpiRk0wbDFnbURaY2VJRmxaVXpHVmlsbkFkOExrY1NVS29iaGg4Zk9lam50eHUvd1k5ZnZ4UVNqYTJGV2ZqMTYzRThvS1BBMm1YbEdRRHNHdERydFRrZURCWGpwQ1QwUFo5clJuSnVJRkY0M0t3MU0xOWgrVnpPZzdpRWx1a0ZVa1hYM0pUWHB3RzRRT3hELzFLOCtQYW5DNndaaWxTa1k2aktoUWVUUDRIVFRyQXd3ZlBSaDBlUzBFclVSNUliY0RZRC9iVElaaWdHZ2JMdFRlVTlKdGVCZjVFanZQS0JOUXFUZTk5S01PR3hqbTdLVlcxS0NxTjdJejJHTnJ1dG15NUpaQXVTVU5DRjRVTEdXdzROdXNDK0VIWW9oeHJ0SURxMmcyaTdGamIybzcwUmtoQlRKSi8reGtremFJOUJyWENGczNOZkV5WjVRMTJiMzFhTjM0VFh5Y2J6aFN2aGQyRmpSd0JLeDk5V3E5L2dINnZWYjIvUU8yL2VJTVdTWitZZ2dIRGVPL2M3QWcvL1hnZFJ4WjZqU1g1d0R5R3dPSTZIQXNyWGdwZmt6aUQ2UURjQXhJaVh1R0dhQ0ZhWUdzREdiQjlmQ0hHNjJZUXBxbHdUQ3VNYkdtOFJCZzdqTU53SXo4QllwV09VbnZDZDV1WkRVcnBBYmwrUldzVmk4d29qREQwL0x6M3ArSzh2U1hmSnMvZitiTFpMa2JQNUZ4V0xWUk1QajQzbHhTRjhjYVI3SU4zWU1VNzlPSkxkd2xabEhVdlA4RVBMdmhaSUxseithem5UcktoYjVFdXgrU1RKSW9FYkpXUWViWEhCZmxmTnowYjVBQVdXTG9va2xhL0ZaelNManBNdnhJeTh6R3NuRFdvS1hwUEQ1Sk52NzZoZFdmZDJ2cjR6UjY5NW54Ly9PL1NRc0VtK1dqV3U0Ui9vcU9NQy9vRk1jKzduSDZYeFMxYldkWEc0ejc3Rm52YldRY2tlMi9MUCthUlZQcnNIMnJjTTRuRXdIYVZuOFltejVkVG80eTFTMkc4b3E1V1RaWXZ5dml0a2ovRndWdE5qendCVitNNEN1TTFyQzNOaXZLak1Ta1RQdndzejZPb0p1bVVKT3FWR0dTZFo1Y2RVVEQ0cjhpVndkQ21NN0lCOXhGaUpTVWp4ZmNXdnJsSm05eisrSDlJeENBcGhSVDMvZXZzejUrajZMVVh1ZU5DNGFHeHBUNTNXc1M0OS95OEFBUC8vNjdnWXp3cmVBQUE9
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:02Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798919463"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: PRAWMDXJIE5NOPGPS7UXEY6YRJARWSG6O63WISJ5BIJ366NAPAVA
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "661"
  uid: 2fce5e3a-0e1f-4f98-846d-33fec1a26d3b
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUNYT2pTTFl3K2xjSTNiNHgzWE5kdG9Tc0tzc1JGZDhUbElXUVpWVVpXWUJvOSt0Z00yQWxTd3VRakdycXY3L0lCVWdXeVhadHQxOThQUkU5SlVPU3l6a256NTRuUDNjQzNiYzdsNTI5YnIvWjZpbElPaWNkTDNnSU81ZWZPdy9lSms3K3RPd0loSmx0ZFM0N2JKZDk5NmJiZTlObDczckR5MEh2c250eHlyN3JEd2ZkNGNXNTFqbnBBUDJWSDFnMnNCUFVGUDBSbXhzdlNyd3c2RngyeENCT2RBQVlNL1FqMktoejBva1RQVW5qem1XbkdPS2tFNFNKRFIvZDJZRWVKREdqYjJ3bWpTdzlzUzBtREVER2hJRnBNMXQ3RTN0aHdIUlArNmRkSm54Z0V0ZG1FdlFKWTdyNkptRzhtSWxTQTNpeGExdVg5OEY5d0RCNzNXYnNwOFFPMEtkUkdyc01BaEVUbXQ3bDJWbVBmWGZhUGUyZTlpNzdGeGVEd1JucUo0YWZqbUpHRHhqZDhyM0FpNU9Obm9RYk9LWU1QejVoOEI4Zkl6dmc5SkRaZVltTFptUG9JVnlycndmV0NhTURFTzd3YUcvTU1IanduRGRoWk9PZWtwQUJvY040QVpubU9qVnNNd0dNWXljTWJ1dnJFVk1ndFBqd1RSUUN6OHlZTjBINWtua1RNdjk2ak1NZzBoUDMvZWRUUzAvMFU5enUvdjdVTmNHWGZ6SC9JYXNtbis4MlhtTFRQY0E1NEovNGxaNG03aG1jMUNhd0V6cysyNFRBUGl2YkorSGFEdjVFblhsMi9MNytJa25BKzE3WForN3ZZYjhNWTRScFlQMFoyNXV0WjlwLzZxWVpwa0h5SjZSYSt0c2pyU0xkcEp0Q21FbHBnRUJlZ0JRaDRXbys0bVpYZjM2UXhQSGRueCt1N3E3NE8vSGovSDJ5U1cxR0R5eG1zWnJ6ZjM2NmtzU1BILzVjWFBFZjV4OFc3OTkydTZmTW5Xc0hqT25hNXBvaXE1Z2lvc1QySTZBbk5vTUptQVlld2tXUWJGTC9QdWg4T2VrZ0lvS2J6N2NUSFdJRC9pWjdGS1BUQ01NRUVsWFVPZWtRc3U1Y2RoQmhOL2JRS0Nqb0xOeGcrbU91Z3NUZVJCc3Z0cGtDUHN4RHVHRnMzWFRKNUU4SUlhVWIyMklTZHhPbWp0dE9qWjJUamg1NWNqR1BMUXRYQVVKejNia01VZ0JPT3ZuaTQ4N2w3OFZTaW9kbjg0OTNWNHZUNUFreUhyemVqaXpJNlVvWmRNMk1jMDEvNlZncXQxNnBFdEI0Ym12NFR3TlJHS1lyZHVsWXZweVpMTmdhSHZmT3prYnBMZXU2Wm5DYnl1WHo0Y09DMjJvZTE5V0ZwV09SZmtWaEhxN1VhVmNVd0Y2Y2NMMlYveFNackF1MEQrRTE3NDBjMng4RFVaRFBZWHZTejg1UzU2RTQwVnhMZWVxS2srU2RLTGl1MmVNeVRkRWlteDk1Qmp1UFBub1hXOUVicGJJL2ppMUYzczhDQ1JqK09MV3U4SGl6WUFvMEZ1eXR5WFFnVG5ad1Bwbmhqek43OGNKditPbDJ4YTdmenJMaFFscGEwMlZQV2lpTDRlMnRMSWtpWE90dGVIMnIzamdyNWR4WktWS2lLNFBJN0V2WlNwVzJwb2Znb0t4VU9iYjRuV1AwUmNkZ1Y4NWRud1BHZXVvYUdkZlhWU2tVSjFLb0xUaHZwVnc0SzNhWUdNbzQxZmlkczFLZVlxTnZPcFkvN2htVDIyVEZEbFBOQjhGTUdlNDBkZXBhd2pBVEo5SldGSjYyV3NaRnhpT0dwZDZYUFUyWmR3MmVDelQxMXNtL001VHhUcHhFcnJib3NYaE92YTBweUdTdXZaM0JQa1dyL3RxWktlZU8zWStkR2RCY1l5SURNeHM4R3V6QTF4WHI0MHJwQWJQUHVTdDJtUnIrT05FV0VOK2p4TWhHZ1I3TXQwYkF1WmJnRE8xc0FPbkhuUVhjMWhEQW95M3ZVbDJZeHc4TDAzbmdPVEkrVjR4cDlhZVJKU3dSSGN4VWduTytleTJXYmZ1bUQ3cmFnbk10VlFwbi9lU2R5QStVbGZMVTA5U2JsTUFvWGFseVZ4K2pPVGdQYW5kcitzTllXd3dSclpiNHh2M1BndW5XRUphd25XTUp3NDJtREI1TVlSanJ5anpTMUp0aFpTNFRhYXV6Y3FyMnBhN3hvZnQwSTNRZGRSUTZJajl5VnY2d1ovalNnOG5LbWVXRFIwMGV1aXQydnJXVVFWZGxCNjZoeVB0UEtnMTN6alA2Y3FxTmgzdE5uYks2TWdjcU8zNWNzY09lRVVnUENLN3FmTGRTNXNEYzk2cHo5K2RidzljaXJZdjdOWVh4bzdZWXBCQXY0cVEzNUoxb1lTbm5qaVc0UUJSb09yRWlDQk5wT2VCdTEwOWp0U3N0Rmt0dHFYYWxzWHdsZjVDdndLZTd4MTdYREdRZ0NwRCt1RHRsT2ZpZzlyanhjZzArU2VQaG5iU2NmN3BiUzNlZjdsYTdHLzdja1FVWEdCNzNxQXZ5bzU1Vjk3dTVwL2IxUkFLR3lzV1FuNGlUZVhlbFNqMHo0OTZ1bEdWQzhFYlIzQlFZZ3V5YTdESzlvK0NBMS9iK2ZlZkxTUXREKzlPMVFXUnY0dE1rQWlWUHMvdng5dHJqbG5CZUppdDNMUUdrV3Y4R3dzYTFlRHhmVXhobkd1SlBhTTN0UEd1Qy9nVXpiL1RYck44YjhrSHlicmJnMXBBUEdmN1NFUXQ2bWdOcklrV0diKzFGYjVROHFOM3JnbDgraG5oOWE4SmpnQWJNWUI0WjdEbmNEMCtXTXV5aXZYUWJ2Yk96cmpNVnhtdHRNZ1ZtLzhiNStOaWw5eUtob1lHckNWS21xZk05NUd1bUx6OVpDc2cwNWJhY2oxLzJvYXMzZEJzUDhjTEpORExrZVUvek1UK2RaU0xjQzljclJWcWJ2cnczOTNqT3BpcHY0ZDZrNTRUYXNjUFU4T1ZIUzBEcmczdTFtTk5ISkIveWRZM1dSWjhaNHBrTzVPZXpCUmRwWHN1KzlPZnVMZHhMZk41V3VsbDJDZDJqT1VteDJadURWWDhLckEraFk2TTl0bnhiNDIyUEs3VTNSRFRZanhOUmtDRitJWHhkd3g5c0xXSGMxWlZodXB4TWdlYUQ4NDlFbnBYN2JKd2EvaERTYW1Td2cxdlRsMzFkZGVxNGF1T0xiNUdzb25oVHpuOXBlcDc1YU03MS92WTZva2ZwYUg4NXJ6T2g3UFhsZFhXZjdBcDhJUnhCZmlqSXFTV0FSN3lXODdjUUppWmMvNGV3enVjTDJvSThkZ25iOE55Rk9CbjNqTDZFOXlEOEZ2TFV1NFBmWmdiNzFKaUh5SE1Gcjd0VjVvK1EveDNFM2FSN1hjVlplRTN2WlNKM0tCMEQ4dTV6U04rc3JzaDlUUldwUFE3MnBlNHh6elJsM05YVW0xZ1VnQS8zdkwwNGQ2NjlZYkh2TkVIMmRXVUFSSDZhcjZkcnNBa3d3QlJZUGdBV0syZFk3dVAydXJKeXJtbmNZRG15MEZRdDBsUUxtQjUzSVFvUzBBaWYwd1R3YVBIckZOSXU1b2M1UHhrNW9pQkZXamJ5a1B4V3A2bW1Tc0RNUkVjTXNPeFpsdXZ6UkI3K1I0K0xlVlpPdnhEK2NDMTREU09QbG1VekZmYzNVOXZYcENtRGRUa3ZEaGorTGNJaCtqc0xIUm55WjEvYVd1dzUwaTBnWDBWakNtTWY2bGNpbEF0QzE3R1VRV1FFOHk3VVkwUW9nNFJ4S2w2Tk00MjljRzY3dDQ0NW1mWU1meGtUM3B0cWlydzJpUnd4Mk9sZlVJY3hhUjFKblNQWlJPM0wvYk04MlUrQXBvNDhrZTgxOWo2VVVTTFBoWnJ5bE15Q2VUanJUNEhKRG51bVB3Y3psZWd0ZDZHanN6SXdvYXlIZTVNZFBtcjh3RFY5YTJ0T3BsdmRHMFJHTnR6Ynl1QVI2bVdJRndZM2I4VXhsMW5LQUh4UzRQNllnOW1WQk9WYVY3dnIrU3ZsYWEvVlllM0F2eS8rRXNkSUYreGE3SVdqQzdKclRLUlFGSVk5YThMMXJNbU5vL2tRanJLN1lwM2plcUdRUkJCdk90UkxGMXlzcS9QdTg3QXF4dkVvL0djclpSQm9pMUdLOTM4WDd6K3kvNkdPbzZ0U2pOOGpPYlF6a0U0eThuUmdMZSs2NE9vVzByQS9qRFFCOXl1cEdqREJGTUI1cjFnUWE4b3RraDJtQUJSTm5lNGhiajU2VU0rWHdwVXFQUnI5VVFyNW5DNk11ek1mYkdmOTFkTktlZHJwd3RVVDBuZFprR281TC9PSXpCQ2lQZVRiSzFVS1AzcWpZQmJrZWdmU1pkYzZvUjlsZnhIZThvT3VyWExnMDEzWFcvb3lmUCtvSzA5ZzJaY2ZWNnk4TjFtdFovQmlwQzRHZTBnN2xub1RmQTg0M0FuanZYVWxaNlkvek9BNlZpb1h5WlMra0s5NXhRNTN5Q1pCUEEzUkczdWpqR05UY04wYnRGYUVheUluem5OKys1ZkpEdE1sNGZQVHJKZzdsa2NDd0h1Z0Y1OWRYNDFTYXdKMjJsMTNLTko0V1dvdWhJT0cxdzVsekg2bFdHQzZleW1mY0FHMDM3Qjg0S0NPRFBsaFYxTUdyaEZJK3hsZjdtMmpEMlVYeFBjdDFsMG44NjJsVGgrMUJSZEIzVkdITWhuU1NNWmRMN3ZEajgvcllzU21xOUR5YUYzb3A5bm83YWNGbDJqcUZOSjJxQWt5TUsvbVczT3lwbVZhTWRkcjFBYnk3cEdYOHdqUkczbXJ2cnkzaEdFQ2Z4dUtuS3dnL2pJeDUvTUlIbGlXUVhralA0bThWSzQveU5jNDhsYnNlR2YyNVZoYmlPVTMvTWlaVG9wMU9OWDU0cmxVYU1hRDlEVjN6Y204WndqTGRNVSt1V1pmaXV5Q1pxYkFFcTR5T0ZlMFozalJFUUhwSC80T1N2NEgyNVN3Z3YxUzlzYnl5VjM1Y296V1g4eDc4R2hBZWhiQU9kNmpSYjhSdmVZMmVpbmhBK1VBamFOQm9pazlLQXYzSXUrbVdnVi9nNzNSbDdNVnU2ek9UYjN4cnFFdXBTYnZSQUhTN3c3S3p4eUdhWWtqTHRQVWNVOVhwNUEybXppNTY2V2xEaWJ2a1h4RWZSWjZKTm9EbGpDOGh2dnN1VFZXOXdUbm1raG5RL3NCNmpFKzNHZG1OaXpuNFZ0YlMranRqTnh2NEEraExwTkNPei9YZXlpZkRaS2RvakRZaWdLMHdRdmJJaFg1Y0Z2Q0dPb2hBTUxSSzNYSUhOK1U3VUhSSExROWRHWHdhRXprTmYwZFRSc3pwT05vbWNIMk1Deks5Y081dWhBRzE4ZG92OWhEYStlNjV1TTVTRitaU004enJlNER1TytRM2J4VzhUN2ZhK3B0WlYxaU1YNWx6eUJlQWZsNWpiZkJkUnlodjNuUDdFdGJBKzFkT0M2MzA1WDVwa0lUL0RSdjc0bjhsS2F0bTVVeUJRYmNmMzRQR01vVW1NRU50czl5Mm1xZlUwRmI3VGF4cVVlNjRRRXY4ZXo0Tk5QOXFtR01OMXpGU0JudlZzbzBNcEJnZ01iWUZKaXFETXorTFRFa2FzSXBkM2FvTnlsVUxvMUF5aXlsbStyS3hkWjZITHZHaEF0WGQxZlh1WEMrcGZxMzVhTHZhME9SdXl0RmNpM2hDaGttaFZDbEZGWSttTzgwNVFhOXI4L3pvOGNaeHhRaENEaW9wRk5NSFpqc1JRb1JzL0toY09PR0Q0dWRvNmx1RnlyZEsyV1htS3o4YVBweTEreFRHMTV1R0NVSG5CR202d0ZyWXdkdFFDOHBJZ2M4Mm1IUFNKK2liYkdUaVRlbmZXZldMUkNSYUVWNGQ0c1VoeTJzaFE5ZHgxRGtUR1BsVDVZdlo3azNydGd4NDN4T3BlU3BXeW5YZ2hTdCtyY0hySlh6NkhweHlNSVlRY3R1dkZMbW9UaVp4OUJDUko3ZWpJdmdUalg2VmlxT1N3L1NqT2YyQnJJU3hsMVI2RVZtZng0WnZ1bElKUUtkWlk3QWpQdXdYRXZRQXNTYVA4LzVLd1hFeE9QNmFQU25JQit6cGxIa1d1L2FaSjhpdU1zaG5nd0I3SkhVWlljWjVoenkzaUJlazltaW0vRCtlS2ZMQmZkOVMzdSt6R3p3ZHFYSXFRV3Rua1ZkaTRzMnVqSllmL1M0cGFiMG9PYlkxVzRqS0NGY0RXcUFkOGhTUVZ6am8xZnhuQ1dRd0tjNTNJaUZUbnNRaVdkamZkaXpWclhVelQ0SFZ0Z3kycTNVS1pTc0VLNzdqdzcyZHM0VzNMdDhrK1owTk9OTGFRbzNPMXlqaHJUUWtTUHkzZExLRjVJVTRyT1VYRHRveGNRV2ZNZUxIdExjYTJPc2xQa2oxRHh2b2FVNW1XNmhSQ3kvbWI1N1dFelJta1YrbElpVEpJZFIwOXN3dVlsemJSUXlEYlYxZmhJd2hhZXRyZlFBMFZCWnRQZnVRa2ZwOWNweGhOeHJVWHI4eUR1bkdJUEFDLzBIcFRLMEtIM2k5V2pCV2Q1MjVRKzMxbVRlTmYzeHJ0SUhuM3V5QU5Uc2VwcHcwUE80aGpnMW9LUVg1TlRpUjA4M3VTZU42bXZGamo5bzZyUmIwa2ZEay9PNFdzNkJHZHc2RHp6U3NJbFhYdlNhM3AyOFh3NXJSU3pvNm0xOHByWld6TXVrcmFLTUU0UEhsaE0xNy9QVzlpVURkaWpMK0MxdXh4VmVHVTI5S21ITVQvRmU5MG80RUg2TTloMnhCcENWTFBKVHpsS2xVRklHZ2E0TXdKMHk3Qm5CTFpUYU13dEtaMzhBTEVIZTM2cHlWNytTVXcwS3VDWHhUa0pOZVozMG9JWnArSERmekN0OUxWRTBBcmFKVlBscU9KV3VxdTl2aVFDRG12VWl0eHE3NDU0bHVHUER0eUxEbHhmSXUrYU52Q1dPVkF3YWEycWpEOXF5TDliTVhZZ1RLZE9WTHNSdkNwOGhUL2lIMnhLbkU2SnBUR2c2eFRBMi9YR3FzVXRuU2p3Tk5IL00rZSt5TDIxTkgyazhZM3NpUWRpNXhwaDRibm14UGs3SmMvdXlyL25nZk1hUDFwb1BnQ0hjRWptSlpjL1NsMTF0c29iOTVsWXQvRDNQTFZSaWplMU5kaHprRmxXKzF3OVk3V3RzRVJFdG41ZjJscUpoank5RjMzVWxxRlZweUFodkwvWWJsL04ydE0rS2NjcjNYMitwSzlKQTlJQTFDOUNjZlYyUlk2elFtRlg4K1MwNFBmb01lOFZ5L3JQQ1VkNjNKWStiQWxNWTduVlYycHJCK2kyOVJ5MTFHcmZ3bEZ5WCthQUw0OHppQjVtbVdDaFNhaThnSFNLRk1ESjllUzN5MDJOdEk5cHkwejdFamptUlBVaDMrc0hvRGRhVkRrYVl2YWFITzE4TFRTdlRGbTlySHYwbUh1bUQvZFNqUUZOK2tLK3Q4SGkxOHRSSkxyUGxqMFN1dlFDdVQyQ2x6c0hkd1RseExPVmxZK2NraW1rUkhpMExjbUlLVDY0bFFQbTJ1Njd3WHY0MmxYd1FReGhJckF4NVpXNjVzamxzTkhiWWhUb1BobXNiZjFsUlZ2OXp5clNUNmh1cjFYNlpURjNEdHdCa1o1cTZqa1ZlZWhBL2hNUGpUbkhhMlE1OHJHYkNMU2tQUk43TjJmK2p3ZloyQmpzQWhPMFRFS1BmRzhNZjlnMUFPWmY0cWJ0aTU4RHN6ejhZN0tCcitrUGtHQ25zbzJVUjJJV2kyZE1FZVdjSXc0R0JWRUgwdldld3d5NU9HaGg1dEpxTVZRZnN4TGllY0ptdURMb2E1WmdwZ2xXZXZFY3FodkFVYVFKY0p5YjUxWUtvTHd1aUxwTkVBMnE4Zkd1akFDbFU0NmRDQXV6RnV1S0UwcFNudlVhTVlLTi9pNDMwSnR3MnRIaEVNT2pQdDJqTkt2NlhtQ1pMK1dyblhkZkdFSFBWbkhkM3BnOVNTMWlWanB2Qy9EZ0gwQ3pBemtTc1NuN011SjdKTHAycU9iSno0Tmd6bm9PMkhuS2cwR01UbW9tcTlGQjE3RFJObE5GdTluaVYzdkJvZk1ScXlnREx6bG5COWtJUHJKVEJIc0paVjI5eTJBWm1WbTY1bXBsUmgrbVJwSlF5WUh3dFBFWFFMaGM5MFJFZlIrbk40bnduZW0zSk9QVTFIcWFsL0ZzcXdTZXhJRjZGS1dTYmlUbVJCaWlJd3lOSExHYTFaVnNTakN1RGJUT2VDK0M2cGtnMHQ3QzdJK3pVcWpoeVhzb3E4dlNvUTg0TzdGMThMcE1DeW5ESSs1eHJZUUJlR3NVOVpGdVJ6VnlQYkxDVXZVZEhlZzg3UTE2ZWpkUGc5NGQxd2p3eWRsN2p6MkliMEpQWm9uc3RabHdSWGNkek1CT2p6d0hUSDNlUmwxSVlRbUtQREkvckdsbWUrWVM4OXBnNHh0Q2UwS0lWSzNONWhzeU01MXhqTXQraVRDWW83NVFocXkyNHdDU2V1cFdpZFRWVlJCbFdkRVJ4NWh5RjYxM0QvaHU5eUo0dW5uOTdOTC9NY2pEOGVXd3BFaDFWM21pS2pEWnR6ZWJKRU41OHFQTVBFelR2RnBqSk9PTDlGbTVvcUp2elhqZVpIYWV6RDRSbTVpdDE5Q0tuRysxRUs2S2h5T2FpOXN1MzBLWmZqayt5cmdZejMzMDBQb1RPdzRpMjBRWUMxakVHRTAyOWRVUmZpd3hCM3MvWWx2a3RCdUdLM1pYWkxYQk1ZUkFadmdTRnVUT25QZmZZUm4wdSt3VFJmVjN2dHg1THgyWnU2L0IrRDFqQ0dHVzlJYjFaT0pDVmNnQ0cweDlIWSt0Mkdpdmh2Mkt2MGxVLzl3VnczdndSQ3A4YjdObW5jZllpejNPa2Ird2dPZTcrM0NOZHJkV1ZRZXRXaURYNXBqOU1Gc0Y4YTVDa3FnWTZDcFVWb2pGeUlSc3pBemxwQkl0OUVpaWwzSWt2UXR2b0VObi9PSmNhMG1IS2hLMjNVSlcyRkxuTjFWVUpWQjExeFdGU3dVSFhkamRTRVJTWlVXNEZlbjVGZ2dUbEdpc0M3OGRNVE1yMHBwTHhya3NUQ2J2MG11NmVaOTFkejdxTmFIZm9uVEQyTkdWSDJEb1ZrR29MY0I1MmMyV2FpdGd5MEs0cXdVZmNMOVRGL2JscjhhTXdkNG1ZL25DTGc2enpBUTZvam52UXRFZEJWRlh1NmlnQU5PK3QvT2xBRjRpYnlBZElKT3NxTlBQWHJjbFdCK1lCOTAzWDZFWjdsR0JZbmZzYW1vZ29VUVdVU1M0b3dJUmNabVZRclFnT1ZnTldlMkxhSVhlT0dhd2RjVDNNVE1GMURVK2s1NGoybENUSXNVYVM2UEprMzlwODlpWjdRZUNHRTZCeXUwRlg1M3RMa1ZIQXVqWEp1N0FMSUpzbk9pcWloV0czVGdQWWpZL2pSY2g5ajRLNTFSZ1l0Rk5tUHR4LzAxaFRFTzNHb2lEdmpWb2NTT1M1cmFWS08wdVZpajM4TXRkYllTdlI0aEhhZ0hlYU1zODBWY3JkZkhNaytua3hPaTdLV3ZnSE84N1FYc2gyenRmeXlWbnBzaXJERVV1UW1uM0pOZkRlcjd1c1N0VnFNYWdtV2VVdUNuOCtVSGtxQkNMdmNLeXdtSytGOEtXeHcyNHg1bDFORlVCcS9BdjRGbkxoSFZBYitpVjlQKytxdU0wRHVpM3VzdEVoVndqazhSQkhMK3ovQjRTT0tGejlaUGxXNGs2ZUF1M3hjSUtuQ08xb2RvaldKL25qeUpqSUdlYWZVTTR0ajhuS1hPNFZ2THQwU3hZMk5UQmZtQ3hTNFJOMGVLaDB6eEovQVBLQjBHNWJMUCtXV21hdzNZcmN5cE1YSmVTNmxoYWFzcXE4YjBsMlEyNDlhcjZWOTRmbDBLaVcvRVhMTSt5V2I2aUwxTGZvd0FaQWh5WGVpdndnUXZ4aFYxODM4WVBVUTE5Q0JZNDFPUzRMVUdlcmhzQ0dudTdMajlhVkZtbkswM3JweXo1Y2Q0dHFIUmRyb21YYVl0YyszLzRoTlhSajZPWVBVVUxwVEJuY2Z1bkxoTUJrMGlkeDBOU0pqWi91Q2FNSGhORW5KRGFKSEltV0tvVWFpUVVaU3VrMHBFNmxlSFZIVzU3aGplSlFDdkZwOUc4OGhEQy9Fb3VxOUkreXVIRi9mMWw5YWFzcjB1T2h2ZzYyVWFkYlF5Z1VnbTBEUGlnYlNjb005aW1HTmp3ZHd5a3owSnIyTFlyZklKdFJyTnVXeU1GcUNISUdsY0Q2ZDNqTk5OR0lsZXpzVlI1REZwNkE2UTFvTzc4VzR4d3Njai82YkUzM3Q2NG9Wak1WMmVvMXhqMzFWc29OUG9ra0RETmRqVnlrYkhtRHpjZkpEVW1Rb1JOam5ucG1Yd0ltUUtlUlhwWVE4dzErSFRPQUNobU9sNVpDZFFBT1pXZFZUaU5sUlN3dEVZWHhUbDlhbWRHWGQrWStkSlErVnVCTTc2V01yR2VSZUFSVVl2RjRVQUNNa3pvekxOL1hmQWc1azdaOE9WdWhyT3NFWnpyelhIK2xTby82R0FtYUJpT2JMUkFEbnBqK3NHZE80SGV4SjRJeTVwSXJ2bWhkYkdVUHgrS2tvTHZpbEpmWnk3L1ZnT2xQa1pLSkZmOGRWTWk2SzlhMTJzZE5YSFBDN2ZOMW1CUWZnWDFVZ3dWemk0cmZlSGh1aU0vRTRzUnlMV0VlNG42NlNQR1QrdE90cFhLb240T1p4TDMyTmVQOGhCYmVWbzBodldvT29qYzloTy9jWjVTczFCSVdGRTREVGIyTkNVOHR4cGtoQlVGNjFIbDAwZ0VhR1ZBeEpmNWJHWStWY1ovdzZWVnk4bVBCK1pBWEdYMXJqeFQ3YkFENXZHY0k4cnFTVjVUbkIxSDhCdVVRZWR3alZJZ01qK3VaUE9kcUFjNW94aWZNY0o2UXJ0NUFIcmNuUmtSNkFPK2dpSWZ6dlZ3bTdLRWlmb2dXeXFRMGFRdmZ6WGl1N0dOQ1l1cXROR0lCZFBxMFFvOU9MRTY0SEk3RUlKU2hvbHM5a2VWWFlRVHhUOEdZVW96aFhtNzFRV1lyZi93NFEvNU1kMnY2NEMwNWhaVHFlM2VmR3g2RlkrWnFIbHZxSENwOEtNL2hGaG4xSU5WMkwvYmRrdnlQWmw0Y09zWEI1OW1xcFNGMWcrVVZPclZFS3lXWWRrY3Y0ZWVVd2xLZC82eDFudEtRRDZDaEg0RlZYMEs0UmZ1dEppdS9HMHpIcjVNckxibGpMeng5MmpqeDlkVzRzS0FoaFF5S05qbEQrSmN3MzVvbzNvMU9EYVM2TW16bkwxZ3h4b2JIbU9Keldha1FOM2xOemk5MjZLUWMyaThDT2NFakh6TFlYaWYzVVM3UWNnclhIaG0rK2Y4ci9IeVh2WUxwTW00MVNDZlFxSlN4d1RBcGRZS3Evb2FkTWUzS1B5cHM4V1pqYnoxN1o3ZUdCTDhoaFhaSzJ6NkwwZHRQaTBwS3h2SEQ4cmZmTFd4Rkg3Qk5ENmQrbG9kd2pmcUI2dThUWnZxWkxENGhoejBUNnJEbmkwaDV5djl2c1AyUlovYkJIdHFwSHhGOG5BU3BLb3FGRCtrRlZUSW5xc0k3S3JSVXl5RzVwYlpMOHE1UWhmR2hyN2pOaDFNZTNxWnB0dkRWUDVJRGgxUWhDR3VmRnpzZ0trK0c5NEhwNktxMDE1UW52MVNWbGc3MlhYT1lobmdVK2lWaFg5alBkR3YwYnlzMENVME5UWkgyNkxES1pONDFJRHVISmhXYkFNTTd2eWF4amNQN0Fhb3liZUhLdHJCdEFSK3BhdXFwYmFHc1AwNDZXeDJrZHR5NS9OelJneUJNOU1RTGcwOGIrOEY3eWt2Qm5NYUp2dFlUZTNOcWhuN25wRU9mc29EZmJleS9VanRPT3BjUE9vanRMeWNkWEx0bG5sZDlnVzNNamEwbmR1Y3kyYVQyU2JNWUZQNG8yWVFBMkp1OEZBMzV1Tk01NlpDS095TmNjSWQ4V2xaOCtZTFozQWNiMkdqNnFJSlE1N0tESHRpZGs0NGRvMHBUZHFBYndMYndOTDZjZEhBVkdqNnZoVk9wZjRQZmRVNDZHOXZ4NG1TVDRabHNiR0Ryc1Qybm10WUs1UFJPdTUyaWJ6bUhidkVFZzVxdVpZT2ZGNmtjTkxUUHRqM0RUdlIrNTZTejlnS3JxRC9WT2VuNHRtL1lHOUoxQWE2WmJ0aWdjOW1wZEVJdEpRN1RqV2tYZzhZUXR2a2pNNDJUMEVkemg1SkVJb0tFUmwrT1lieHV1QkRMMnRoeGpHR2pwNG43U1UvY3ptV25yTXVFQ0lhM0lZUXgvQ0F1YmF1Z2pyaHorZnNmSjUxTkNPcjF3V0pYMzFBTjRhclFrODZYTHllZDJIUnRId2syNUx3VDF5WTdEeldsNTRxUG9TUDZidGVhak43T3NpRnkycy9VK2FNdXlNbHFNZGlhdnJuVkpsTlhDMjZUbXcvbXR2Z3VFMk9rU3dYU3dCU1dIbVJrdVZOVDlGQk9vTGRTcFB3VXJXdU11UXpsZ1FRUzhsRjk5RGg4eW5tQjI5S1ZKNUF0U0h3Vm9rZWR6aU9KVHBWblJZQkhqSEZpWGtPd2VqTis1Q0doc2NUNkdhcnFVT1JHNy9Jekd1ajdsY3E1S3gvRWNONXduak8wamtGcTlDV1hCTVRJeVRQVXZ2UVRvbjRxK3JtbjVtdWJUQkh6dEFRQTUvbFduTVRFR1pySDRlbG5SMkdLMy92amRaN3p1MUtlYmswZjVUbWd3MDRRbjVvL2prMTJHWmNPNVdrWjhJVmpqV092ckxhQjFrRlZjMEIvNHdvTkNNNjRza2tsZUxqQWJRNEVGdk4xazdVMDhQNnU0dWd1SzVDZ2QvVGF6YjZVNmNvZ3dQUGdYQXZac3Vmb25lcTVvVFdSZHViK0F0S3RxWTV2TnRkM0Yyc3g2TWJWL3ZOY0RRUmpEK1ZHTDhTM0tDOThBblZyRStFWTZ2Q284cE9IM3RuVHlTNkJPdnhzT1IxTFhmQlJ2SnFQbDBDYVNtdnc0VmFXeHVqZG91czkwR3ZsU2FBV1Z4ZDYzWHBBbktqanA3NjZpTU5aci9nZFhYdTNqVEZ3eGFMWHJVZkp1aW5wc3dtamRoeS9ybi8yS3JFZlI4bEh1UnNxV2MrZHFlRnVkZ2NzZXorSzU0L2pJZlUrK3BTMXJVbEc1M0dxbFUwd1BkdlpGSjIreDd4cW5KbittT3hiME5XVVhyTk5NTythS0dDSTZIUzNVaVdVZzQvZWdZR3hXdlRlM3ZEZGdicHdqWm1TejZ2MzdvYmZzVGRxajNxL1BwdnlVenFnay91MmhqTVNkR3p3SmppWElrQXlvdUczeGZiOHJWZDgrem9lU2Nhajh1QWZRMGZKcGxUdU8xb3Z0dVVRalJXMko4YVpEeFhMOFY1YklnWHhkZnVVcm5qMktuaWZoOWZDOEZGWG4vQit6ZGJQN0ZjOHQ2Tjd4KzlGeHZvSkdMNEYrZFZiOGNONFNNRVU4ZFhDbjN4d3J0UDZON1c4K0I5TS95K2hxVksydlU0K1BNdHo2WmhQeS92bjZmWXI1UkRaNndmbElkMjN1elg3dDk5SUIyU1BrWE5zTDZjRkFvT21rWCtRSm1yOExJZFBUeE1BTVB3NU9EWjJMZkJiK2J2QkovdnpiWTNIdkl3bU1JMjdtaUJGU0kveHgvR3lqZ2RpeERkZzhSdzk0YjRqc3ovdlFiM25oOGh4UEVaKzN2Q1ZZMGdYV0Y3M2VHbHBUZTg4N29Na1Q1ZUxwVGE5N1k2WEVwYmx5YUV4SWE5RlNWYkt1S3dxeG44TGYraW1wWXlKR3ZLbWxSYWhycldleHlzRkpNL3czMFJYQmplYU1naXdEako2YXFkTjRpL3Rmc2MrQTJpQWMvbWVwbUhqbXNIVUpmSUpCK1d6NC9BekZKRGVDWEtxOWFVUXp1ZEc3YlhDQmNXdDFDbFk5U1Y1dVFiZlExOW9ycldlVURHcEpLZlY1UWd3Mll1L0owK0ZNaHhWY0hHblJpQkIzZDAxWGtuSDErTVl5YlhyWGhJYTZ0eTZidE1uWDdwWGcxZkJsVlJaazVaM3pUbEhjRDBhcWxKRzVJSVBFa3Zwd3ZIWUc2cmZYTzZXOUR0dFZtLzc0VHBjazUrS2ZoNVBhS3pOTTlnaDFOdFNNZWcxZFlWV2YvN1B0eWRKTGtaTStLVnJDYS9VTDEraTl6VnNwcVRRczY3SGNWTHdVVFhlelQ2c25oNWs2bjI3YmZnQ21CK2xuVU1KckFTbmNvcHBrRFBFTllrTllSaDlNZ011WENubm5xb1djOEtINEg2Ky9WREdiZ0VObittdVRnYzIzYmJCWjZkYmczMENjRTFsRW1TNXRucFJsdjhWTzBrZDl6UjEzbjNCT3N1MnIxMW51Ni9veCtzS1ZENWFkVy9SY3ljSmRyeElyLysxT21IVFYxZU5jNkkxa2R5dDNFK1VKOS9HN1pXTnBsYWwvK095ckt5dWRseU9BeU9RRTRMN1IwdWRkdzIyaS8xNVpTVzF1Skc0RHVwNnhyU3NNUGFqOU81V1dmMlNmaXQ4ZFlBVGNHK2F2TWNmOWcxY2RRN0JCZko2b3ovZEV4OEJ0bTJDRzVvWGZkdmNYNnJyMVBhZnZjUXlyT0ExSmY1Nkpsdk1QeUE1TWdmbSs3dzgrK0g2SVNVcld2K2UxT1ZRZGYrOFVnYmFzMTUzTSt2aGY1djJ3eFFGeXI1UnYvZktYS09mTGFOYkR0MjhkaTNIZkMwMW4vMVA1NTFCVzI3cnJwYWorbHIrMkFnS2Z4UE9abjRoai81NnpvOWJDZVMreE9jeGFjcFFqWDNhcnZ4eEU4OEZEdkQzRDdjUnJ2aCswbm53UVBVcUMvVGdySGJKeXFsclVqa2VZa1lLditlaElHSG81NWRKelBMVTVveStBR0dIaSt1T2NadHAvOGJCWjdZcWNlVlV2THB5REVGMlVjNUNOdHFJUWcrbDBXbm9Fb2pCUUJUbW9hNDhyU3V4K01YNU5lL2RPSGVWVkZwY0dMRXNHOFBsS2VGN1VYQzNobkRyNFBNME84ZGtMMUJSVkh2QmhTdFZBN2pRWTY1eWNuUllhekR6T002YVNLaEFzT0ZmT0VaZkNqVlZMT0ZBaXF5aUVGSEdSUlovZmkxbTNONVdiN2JWVk4rTHY4U0p0YlhRV3FDSmNGRmNTR0VJdzBla0FwUnJjQTFjbk5LdHJ4c1ZHdWR4SHNTc21rcTd2YzVFeDg2NGVsak8rYlNBWXExUTM3R2FvWXpYbUp6bEhZUUwzRGFRdlBMK3I3TWhYa09STnMrOUU0VzVhd3BqVDFlZUlyeWRSa05vemtBVFJ1T1BmejlqRS9aWUgwVUJielNuS1ZncHQwajl5QzlPRVVFWGt2QnVwVXFoeUl1YldYOCtNTE5obnU2LzFmdXJyVFdSVTIxeEJBWUgrdzBoemxEcEtGSG80UlJrZEY0VXBmVGpXaFFUZkxaUHg0VzVNMjFScEhtdTg2UDJsai9jYUF1TzFDKzVTWGw4ZVljamV2RVc0d3ZsckhqaUpHN1VYUlEvZEVsNFlydytzRlo4VVVjV0h2dStNQ2RKQ01NbGFtWFBGS1RpZVo3ZVMwS1dQVTI0OE5RRk42VG5pL05RaHBXakVkOTE3UG9hTVd5MnFNNElpNG82YjYrOWI2Rm45SnpnYU5sWUg4SkhQei9tZnZIWE45RW1Fa0U1LzhEN2dFNmp3K3lWSE9OMndzU1BtbWRvOXBvcWRhR013YlhUUnFrcGpEUElLS0d0WTJZRDZuMVJ3VDhSK1l1L3hQRjhvNnNqUjFjRzdFcDVpclNjd2U1RFZPTkJVNmVaMFJjZFhaQWgwZmFOUHFwcHRiZUU0VTRVWkZaVHB3TXhQNlRLVjZ2MzF5dlg0ck1tOUhrZE9EYTMwNVRiMXZkNVRiTlpRRlhvRFc2b2FyZlZPcHJZTDRMWFQrVnYwc2wrcEMxVjZHVXlCUm9ybjk4cEtLLzBTTXl5S1kvelJLWkdrYUM4K05Ga0RpeCt0RGJaSkRJbkhOREtPWHI0UmhoY1EwQlhiL0FoV2VIS2thNEdkNkpBZEMvZWpZMitCVXgvN3Byc0VncTZMc2JuRHNJcTBGVnBUNnIxaDdiS2hab3kyTTk0TGpVeWJtMzBwZjExclhvMVZUZ293SWVoNWJSY3c0aTl5YjdET29SaGlueURVTEFwNTg3OGtSVGU4Y2VQZU80SDU0UU9DWkorMTlTaDlBTTNhMUNGZFBpUk14MWZJQm95MGVGUGFhK3pZR2RDNWtyV0IvVkw2cllLVWpSbzNNV0tDRXE2STdkOTNEb3l1UjJpb2w5VmFyYVNHbnhVMGFyV2VSK0tzMy83M010OGtFcVNYeXRzaitLVXFzQ2VyeUhVMER4Y2RGdlZET212SEZoQnZORm5zbkI5MmFpOTRGYnJMUnUxdVIycFZyOFlyWFZodksvZ0c1M2p3elZ0eTdxN2VkR3hRZVZ3NnN5dkhiNm54dFdWRmQ1cnZCdXUxUGxNVTlmT2pEcVVXeko5c0RXQUZNRitMR0djbU9qdzkxRzh3ZjdvWENqbldyQWdqQWs4NlVQWkk4OUFoUStlOW9kZ05hVnFtYllWUTdoZWNQaDJxSmNVeldya3hsY1NnSWxQdStlYUw2dkprNVI4b0ZjZStpWDFTM0NpWjM3MmtPWVpkYm1EOWx4K09CdlZGUzRMZVZVVWJkZmlvV0tNRHZuSHVxb2haYjJVT2RZZThrdXpsdGdLRlcvRDQ0QTk0ZEJaVFl2bnJvZ3dwNVR2cWtKZEtCZkNlRzMwdVM3a0JYZ3VWYmxXMXRyRWZBL1N3QXJKc2NGYTVOMk5wb0k5Zlg3ditxWDg3RUJDOTR0dTN2QmJEdW5ldmloWmZWM0t4L2FENTBYU2NvVW0yMkloOWR1a01FK24xNjYxRktDZ0MxYVFzeEF0TjhOQXUvWG9JZnh5MzVhMzU3MFZyMGpmVHRnb2hFSWRsSDgwMkVHcUtmTnVlUUM4UEZmYVhQY0FyUHBTVkJiejRQS3p2RjFkbWJ2a0JpNWMwN1M4a1lEU3dRYk45aDROLy9hRTZlOUdJM25OMTZKZUxqWmFEaGNuUUdkMmlqbk1sSVI5N25BRGpmTzIra241QVltS0R6OG82Z2FYaFF0YUN0b1hmaDMxcG5Zb0hkMHMrS0t4OFkyRk5GenA4N2ZvZGdRYVg4MGlMWXVSZDllZjduUmhuTkkxZjQ4VzlXRExuRmo2UnFPOG41YmIwZmFtSUQ5aVhGVG9yb1hQVnRkYzNBUlgwQlU2RUFMaEdLM1lNVTNualZ0TUxIU3prdHl0d016TCtVUmROalg3cmQrV1FKK2YwdnNyVkpqQ1ZqbElNeHNMclkyNnFXbVNVUFZRUjk2Tk55MXhnK1NHRlZtQ3U3WFVXM3lHRXE2NXAwVW1DN0RoTlZuSHh4MUxYS3BCR2VLaDIvSDJvZ0NnSGVIcmtGY0w0SzJtaXNVdEhZUXYrTHBpd25taHM4eVFIbVFmN1BYODhnUzRKZ0dzTlVGT0gxcHZrZW82c3l4MGJoZVZ3bEIzS1ArdGorYURDa0FaZlJucC93YXhRelJVaE9PRzNCeFpLZmF5TnlyeXIvWjk1WENIQlZETmZ2OEM2dUNSSVVpWnB0UnVJZUVsWEVUVlF6VzNHN0lMNGxMM2g1SGhqYndaTDdiZWpsaVRoN0hJUzAyZEVCV0RiYjJWQmNxSlFoZWJRbjI2SWxObytWVFlqWEFmUGFKRE81UmVLUHJZK1hkWDZGWUZUVmYyUjBzQnFuenVVWU4yajl3L1VOa0hBYTV0VHV6cjlqcDEzMUFZYmFHZ090VHAwYnFVbFZ2bHF2d3R2M2lqVm9jZDVjOGdmdWpYQ2l0aG5sRzUzUzB2SUhLY3gxa1FWbDI0ZDFHeHM0VklGK25aWG5zY0p3b0RZQlczL053NmhpcnZMWEk3THFKVmNzY0F2azMzcXQwZXl4Mm52aHdiTFBKcmRJMk0yeHRzRHhqc0FJaUNISnZza3RyTHorb1A1UTFFK1UyYkU1VHI0aDh1Q0hVQnpBeisxOXRZM3RQQk5zcCtiTUYyeW41dTRiYmlDM1NwVjlyQ0ZmbUZiMjZxZk5lZmIwWGVKZm9ZcG1IUm42TjY4TVVOVGZUTnNQeTB2MUtuS1k1YmpOYk5leDhhTnpDVnNvcnFCeDNtSTNSemhFNzNVQmFXT2lqWUd5eWlMMkdsZ05naU9FSDBoUFRMaWovb2JmTWVDTUliUjdYaVFLMkg4SmF0UmZGMGRyQzEyTUd5V2RTb0tFcEU2c2NQME0yTEJ3cnJOWXBPMS91Umd1bld1QXZwWEN3U3c1VUVWRDkrbkJkdWF0cHdWR0d3MW9ONXJRVjZzbDFsSHkxWk9VYTNVL2ZGWE0vYlU3S3BYa1NRMHVsekdpcnZYS212djFaYys3c1ZKWUsybHBrTjJadkZycmh0VUtMSCtqRnJyOTI3UUJkZkd1T2JDYnQ1ZkhQWEtLUlkxOWRhOWxOYmJmaWpOL3ZWZE1WVzNZTzZRWlhhenpXL2FYRUxHM1h2QnUxWEtJdTc0N05LbFpwS1JiNERwSVUxdm9NQTFTZ2lCNEtuKzlwNERzV2pRb1MvSzZoelRKTVZxcE56RzBFYkd0TDFRcjFCTXQza3hkeVhzczduZ0F1VzQxdkZxUGtQcVdLUDlQUFFGTUNqbnVXK21GdG5pczZ0THlNVVlHRHorWk04WGV6cllvdDducEFlMklNMDB5MXZzNnZDSGZrRWFieFVmRTFTbWRkUzRyWW94TmZVQlN6WDlBZVI0VU85RTk5QW1zdEtYUmpqdzdwQ2NUdlpzejYxWmpDQkhMRThFRTI0K0F0NWhkQ0pGbWt2WGhYM3NVRXB1NlR1aTRTN0pFWlpSWUs4cnBVZ2k1SDBIcGNSQUZ6aGwwTlNZdVkzZGt3cVhrMjNsdURnV3p5VXdSNlhLeVFoVmxMQ1hmTkJyQzNxVVlhaU9sSnI1Q012TmRkeTkyUCtqaTZ0K2JoU3ViMmxQTlU5dnNXOXE3WCtXelJhNGgzTXVRTGVWV3RkcWV5cThpNTBhUDFPVUZod3JSVWEvM2h0S0NDRk94Rlg4NTd1NlR2UnNaWGdvcHUyOHR1Yjd2cFdpcnlmbFpMMnBOd20wZER4WGFManJzaTdhMTB4SFJGZjVRWjNLNVIyK0s0N3NyTm5OYzhrcmxpelJqZUw0YktnWk43ZXlEUEkyS0tYMzlwelh2TVdvejRiSGxTeGZxTU05anhqV1BGVDJXUnh1VkdVa1krNUNxN2F3MWQyYXlUeUE1eDUwK2kvalBSTUJTeFZjbTI0dkN0NTJTZ3JXVjZEZ0R6bWlPT1VlRFNoNWxRcE1ZQnZYTXM1SXNZZEtoSGJDc082UjM2VWN5TjhhMDlmeks4ZjhGYUtsT2pLdVZmT1lWMit5eXVWZVQxWEUzcVJnYlJLWEFIdWVsRXJDVXR4NmZ4N1RaRWlpeSsvd1phUG5CbitPTE1YNUwwd3hKeVJ5bHhyUnJzZ3JSZmNpTUpqYmdYZUZPdHJpU0Mwd2JzU29TaXNnVno2OEM2K1A1SWFzOEF0NzdybUJPTXhseGlVRkNob3JaVTIrYkl5aTZVTUluT3hidENyMWtKajFTakFPYlduQ2pwdXU1S2tXRmNWbmczcERxMlk2aDIwTmF2c2psMjFSaytQOEt6MGFEU0s4bXBYSWtIVktBbm0reE44TjJaNTlRYm1jOWpqVFVwVHQ1WnlybzVKU2NxS3hmckNQVm90cFlLdm5hRkw0SlpldnNvNmU4RDBMYUR4YUY4SG1LYWFzQzJzaEdkcHQvUVM2S3c4bVBHak5kSCtLRmhXbzBBMTcyY3JMTnQ0WnVVZTFYSWQrUlV3VUVNUE5RRUU1R29WVkQwT1dodElFMUduZ2FaQWVwZnk2MmdxdktKc1M2NStRV2tYd05kOE9VT1ZDOHM3cExlR1Y3M2xhZHEvY2FwcFN6dkg3TXVQT3JwMVl1VFZTbjlFemV0MTZscFZHeitnWVRiL3BIbWxwVXh1elZ3Zmk0cUpmT1BlNldNYUw1cnZyREV1NW5OdDlGS256WUovRVUrVjFvaTBsbm9JeGF1OGErOVF4TFd0ZmFYaUo3N0JTM2hDVVVneFNISWRaVmg2Y2FGYzZrSDVJYlJWVWlWd3B5cXowaEV1K2g3ZGdzZFJkRTNkUGtwT21sQ1I3Rm81YXJFQncrdEZHWEV1KzJub2l4NGxYNktqUExUQm82dlI0bXBsQ1pvMjJxeXE5KytiMmpTdVUzTlltUjRYcnRvdVZHNUZ3ZHBDczhJU1hLakFCSHJ1VWtYM0RSRFhvL0FFVmpqVWlWeGFZbEdPYmxkTHArQjZoaS92Vit4NHB5bW9IR09vSy9OUUhBUHVib251TEVEcDdHWldWWm9wczdDQkVGUkdOWWlkQS9kNkVhWlJNczJhWUdqMGQ1Ung1aWtVNVNYVDYxbFEva1lNalFpRDBtMlRBQnNpdkJHZUpJd0xsMFZzQ2d2RUNOQ2RGYzZCZTZYVzVtUUtOQitjWTRhRDcyVnFwQmNFdE90dXVqWDYwdDZhVEYyVHI5WmFYK1o5OGVLMk5DYTRydEVEcnFIc0dtbE5sTHNPelRrbnhIcHRzWFlEQksrejdyWjY1dHY2L1duNGJ1bTZhK0pERmM3MWViZTZCbStqdGl0ZnliMENxTVR0MXVMYjB0UWEzMERCYjZndEp2ZWg5TERXdTk3S1VyT3Q5ZHJhMDhYQ3huMFZ6MzVYYzhtMmhMSkpXTGk0MWc4eXR3b0RGRDJ1bGFuVzl0bk85R1ZmVngzSUNQUGZiVzZodGFaeXNkRUhDWEl4a1BGTGhhdWVPbE85Y2hldVErbTFLRjRIVTIrYTMvOHZ3YjFKUzRTT3NXSTBSWTRJZkE5ZWdRdVBmdDVDUng5eHVROTgvMFZWV1VPNXFYNlJodFZTNTcwZTZpWXVRZHJsM3VDZGVVaVdXcTlYVnlJTG51VlIvS3VFdzg1Z0plNTcwV0JwL0dNQmpZN0M1ZlAzYXZNa3ZIN21yZEhSS1hJOHo1bE84dC9QQzFoY1RDM1FBek9yVlkwVU02NjRpQjJkRkVBRks2MjlLQXo3aGxjNjE4U3IrVUthM0tUNFBTN1NhNUNiKzNRY1ZJc05mcFRNVkZUd3N2eE9HTzlNNFNraWtob1lpL09DSStPRWxNYXRBVWNjZWxSd3p6dDBBdzdtd3F2K3VubURQeGtYUStlUG9vNGRxbjkycU9SZGV5RTVxbVJjYUhxWFoyYzk5dDFwOTdSNzJydnNYMXdNQm1jbWJCbDNuaXNLWjJhbmU5ME9razNxbjNyaDJiYW5nOGpWZTUyV2dtOXQ3VW5kdC9aNmJXNlNSUEhsMlJrdThXYy82WDRFN05OdzQ2RHlhcjRlZUE5b2haMDNiOTdjQi8vRkxGQ1p1RXNHVjhjendqQ0prNDBlblIyNGpQQStLSmR6eVd4Nzk4SGFDNnhMcGlqbmRoLzRkcUpET3J1OER4Z0dMdWlTdVM4THdOMTM0T095Sm1HTW1qR01hd1AvTkhiUDhscDI1Q1RNSmJPMjdRZzMwVGRPYUZxbjhKOW9FejVDVU1SWllMNEpJOXdSODJtVEJ2WjdWTXp1Qk5jSXhIL2NCMSs3MlA4aVRUSEp2TW5mTWlCMFlzWUxtQ1JrWk5pQTBXTW1jYjJZV1ZRcUdwNHdPb2hEMkdwaisrSFdacHdOcEFwR2YwanNEYU1IVEJwNFFaem9BSndlQW15MXcxYm9sckFsanhBaS9nWlExOU1rOU9HMHE0dTRDOWQyY01sOEkycmF3Y1VqUk4zbzBYRkl2YWtkdURvT3VhS1g4blRXSmZNZkRKNy9ZdTVjbTd4Z3dvZDJlamxoSHNJTnBwUi94Y3dtREpOeXRGTm14QUJidDd6QVlmNkg4ZlhFZE8yWTBZT01NVjBQV0ZSRFBHQStiRmxwa2RFRGk0bHRjMk1uTVdNSGpoZllNZU9Hd0dMZ3hFOFlTSUd1blRHdXZyV1pJR1FzaENTbVlIN1pLVE5LRXQxMDRjc3djZTFOdnA3RTFSTkd0NnlZOFpMVGZPQTRpOCtLU2NWbi8yWjJZUW9zVE9rNkFPR09BYUc1aHN2Qjg5SUIrdDFZU0tRbkxuUGZxWFgzUC9jZDVqTkRNMmJtUGZQN1BTbFZlZDg1WWU0N0cxdTM4Szgwc3REVFA1Z3ZsVTcvNXd4MmkyZ3ZQdEFoN3VUWWgyZnI3WGVmek5sNmU1YWtnWDEwVXEyZDVlQWZwWW5MNE01T21FMElDUDRSeG1BLytzWW1HTFl3NDltR2E1dlJUZE9PNDlPV2VlbHA0bjRGaU9CblovLytLdmpBMzNpRytIZWNXbUhiTUdpSXN1TG9keGp0d0JoeEhKNkZubVgra0JFZ3NQQjIrbDdkdjVoakZ0Y0dWYmtsZWd3WEhtNjhQUklIcCt1TEdHc2lCUjhGYVp6WUd5a0U5dk15NTJmTGxVMEtiRHpTRzBhUFBHRVRwbEY4Q1NIWm9pN2RkLzdBQStaem9WcEM1a0RlYnUyTkFkOEFMMDVPbUIxa3czKzBqZERhWGNtL1RoaFMwMWpIc2k1K1ZmZDZGTVV0M1Z0MkJNTE10MS9iM2NhMlhEMHh3K2dVL3pyMXdsWllsTk8vNzV6Y2Q3QW93WUlrWjZFbjk2Z01jT05oem5iUUgrVmVMZHRpU1hqNFBlSmc2TzNqTG9HYnNQM1R4a3Z5M2ZmQUhoN0gxNk02ZEIwN09XR29May9ncm9iLzRPMTR3dUNOaTc3NkwrWmpBREx5aEhrSW9TQ01HVHNPVDBsMWFpS0g5UVFLWTZZc2k4Mlllc0NZd0liYVlFUTBROWdpQnA1cE0xN01XRjZNT2podExzaCtTdXhOb0lNM1JQcTNJNWk4VE1JTnBNLzhHL0wwcTVmOGs3a1E1d1ZRUmZvYk1xTVEySkw5Y01sOHpqRnpaRzBuVEdOaEovVkZmTGtQNHRSNHRNMEVJdVR6UFNvUmZ0KzV2Ty9VYkFHNEwrQzM2RjJsY25yeENwdGs1RDNpaVBlZEx6OEplUytUSFg4bmUrV1FYUG0vajQ4aU5vQzNlbzBEL0VUaWVmR1cvMXZSME5ld2c3OC9INkNWMWhhVUVxVW5idlZyRmR5OE1EZ2w3R2Q3RHJOeFpKdm9EVDM2SmZQN0FSdTdMZzFmdFQ1b2EyL3NvR1Z0UmFPamk3c2pyWjd4TzVqaHhtNGpXWUlUYXMyUnZ0RjlPN0UzT2QyK1lUN2ozckRxZXNKczdMOVNiMk5ibHd4eVY5WmFyWU53RitCckplSVRCb1ZaNFZqM25YcERiQnJ5V0NHaFduNyswbXhidmJDajdQZjNQK290S1oyMXJWWGVYWko0Z1JQanB3eHBsLy9GTUdib1IyRmdCOGtsa3dNTy82OUFJZFVZY1MrTXN2dE85N1IvMnNVY0lQOGY4WkhDdHdlZHBOVXZ6REFJYkJQdTE4b3dYOU5WL1JJVytHbnpGcGJHOFBSOUt5M01MZjlmN1VvTjJCSS9xazBDY2YzRU0vV1dOVUdERlg1WUNwZnF4d3h5Tmh5WkJGT2pqc3VjRkdpT1JxME8zUjZDU1JJK0Q5TWtTcE9TMkFseHBvbDdoUVRWRGV6emFtdHZKQ2pRVEEvWVZ0NWRSYmcwWlRXMVYzRjd2R05IMWE3emw0OXhHSHhDc1BnWHhFMlN4cWRtR0ZnZTR2eS8vNTlmLzUvVEpJdnM5Ky92TzhWRUZpbmFRZzhwdU8vODlnZjU2bDlIRnpMVDQrUnFzd2szZjVjMWpIVUVVVGgvMzQ1ajNiRnJDeWpwb2h3VWUxdS9KMUt1RDQ3eWcvRnplSG5mQ1ZVL1pHVmZoVFdvYmZ4b25HSGwvNmRqREE3N0EvSDFqYXQ2Rmx0UU5mK1J1MnVxM0gwVVAvQS9lV3UxcmVvN0llbjdMK2lWT1ByZWU2bXhvSit3a1pvcitsSFkrZEg3QjF0eTN4TWZuNHJ3NEE5RUFKNzJkd0w2TjgvNEFKU2gyVXlVTTVUbVVLaVBHenNLWXk4Sk54bWxVYVliQUZXN1kya1N0UGFZcHduUWQvVFI3dzlwOXRTMWZjWG4rYnZpbSswNWVZQlNUWE5EcllqZ01zem56MitZczM4ejJGaGlFdnNwWVp6UWpwbkUzWVNwNHpKL3BTRnNuNFRUT0F3WVlPdGJPMmJpMEMvY3VBZ2l1Z21OTlNZTjdOalVJOXM2WVhhdVo3ck1hblF6WXpZMk11UlBtWCtmZmZsQ2oydlpEMTVnTS9mVU5ZM3hmWWQ1UTdWQzdUWjY0TmpNTDJzN08yRitRU3RoTHQ4empwMHdwN25CMmVqa1A3QjNsSjVnZVdiQ1ZBZjJIaGhYajdFMXd2eHlHcEVmYXp0anZuejUvQmt2T3YvN2tpbWY0TUcvZkRtQnorekFxdlVMbjd6NThvVnBQS3cyKzRVTWVQbWVpVFpla0RDbnBjRjdtdHVGcDRXZGQxbzNvSmo3enRsOXA5SXBrNFFyM1FldFBWRU5NWFZSSzZMYjQ1ZFVhOXFNUHZBTjNZVDZzbUpYSC9pMDBvYjZ0bVpubzYrOUJ5WUk2M0NxTkdPK2ZQbjlqMWFrWU9vNS9tbTUyM0srVkU0NUo3RlQrS0xTdHVMS09QQUJlbHY3aXZiTElkeVJiZGtnWWtTNjk1Mjh3L3RPaGVBeEZkMTNDbnI2Y29UdUtKL0VJWWhTVFY0RHplcG5QeGVTRGF2N00yTjVEblBmaVNQYnZPOHc5OFZkMHVpUDRtbjF1emx5SUNKcm5EbWxPTWQ5aC94Qy9BVFA2V2RqRXJrblFtdjA5UVA5ZWd3aVZEdjA1ZWx2THllc3Y1MkQwWTdEZi95TFgrRmZKSEQ3eDczNGY1VjdFVWNLRmttNHNXK3dydHVtZkxlRTJWR29pbGE3RjJWUFg2Tjc2MVoyeEs2aHBvbWIvdTlPc3RXSXljZkhZM3dqTks4cW5YMS9nRlluKzAwdy9YNVRwY0Q2ajdIMWo3SDFqN0gxajdIMWo3SDFqN0gxajdIMWFtT0wzUGZ3WTAydDcyTm14Yy9aV1hSdThZR1dMek4yanBrdnI3VTREcGd1ciszbTlXYkxTNDJXRjVrc1J3eVc1OHlWWjR5VlY1Z3ExU04vbDh6OWtUTi85Q0FiR3c1Q3JSSG5JRzdDRUdlRXhWbWVibWg1U1pGNGlINllxV0ZrYmdoczlKZG5RUmdrV1pFRWlMazNzQkZlU0c0Y1RuS2o0QnVIeFFtdTRobnc4b1RxalgwQ0xlby9EbHRleGJLL1o3U0dPb1g0UXdNMkZNNitTOHptZTh6NzJlQVl0bUYrVURMTm90NzVEOFpBWXpIZkNSUGZjeDFITUVMNHdVN2ZCRjdnbkRBdmwxRjV5bWd1bzhRZ1R2VEF0RThxTXl6MEdFcFdueEsrY245ZmRIeC9EN3Ntcy9nWFlrcE9tTlJ0Tm1SQkZMcjk1ZnZqT24vNXpkbS9tY1hhaXhndjJPckFJeWNaTHhrOVlHeUlLTWExTnpZNVBCZ25ZY1RZVzN1VEViRkkyMjVvZkNJdDRmQVYrd3BQYnUxRmtXMjF2bXpxajBuTmVvQ3RHT1lYcENQQzFiVnJqYmdWMFdKLzNkaU8vWFNqSjZiTDNIZiszOS8xTi92dW0rRWZ2LzcraHZ6NmQvN290Ly96QzlScllGZS8xZnBpbUYvK2hBUEdkbEl1QVUvanZwTzROZ0lZNDhWb1JKMzVNRjh3QU1vSTVsY1E3dXlOcWNjMkErd0VydWtFYXFGZWdvOEN1bG5rMmtGOGdzNTZoa244RzJXNjRaRnRFTnR3S1U3Qy9BcnNJSi9lMi83WHpoQ0VnWVBPcmVnQjdLVzAwQThPYmY5Rk9pb282N1Ftczc5Mkx1aU1UZmlBRDlHZ0xza1piU29SK3NDa1hEMXV6S29wWjc5MllubFBqQmZnR2JYUDQwanZPZVhpM245MTdBVC8zMm1wYmxmZEVGQzVycGk5TFMxcVU2QU1zTHBSUiswNFY0OUxSTDFzMndXSEFKanZLVmVQcisyc1lxZmthc2lkNTl0eG92dlJmZWZvTHFwTWk0SVAxU1hhUW5FTEhFcVVWMVd5MzVDeS9Rb3cxVSttbDlLRk9wME9IMWFzaTlJelZ3WnpDRFc5eVE4cm9tYm9DK3lCUVM2eWd1WmFPVEE2blk3TUlTYmNCVEhhRmRTeGNEMWh2QVNxYU1EYjJqR2pFL2I3cjVnQmVsdzlwUjR3OWxNRVBOTkxpRGFZbnhLbnpuK1RvK1c2RlVhSmpjK2Yxems1OGEzbDNGYVBJZ2k3WDlkMkZoY0UvdHNMdUFJeUJsOHY2RnNWcmdPSUtOMXdOZjlCbSsrZ25ISE5SbW02QWlIdksxcFhOVzNtdnZOeEU3bDZVSEczTlEreFlOOWFtNktROTFjY2F5SDlIWERVRklacXpheXJFQmkxTXZLZW5selZpbXI5c05xbUJzbURnUDRtRkIvUTVBNmpPaC83elhyN3JYaCtEYjZJVFI5VFJIa0daM05rbUROcXR0OUtXbjluTXZMdGpXTXp2eElQVTZKdkhEdVpVMEtjcUMwSHlldy8rZEIxZWlzeERKVjIrdS9paE5kbnlsM0NGb0hxZ3EwcVh1S0dhWUtPeW5xQkkzdXhoNDgyblJ5b0dCTkE3VGF2cFJFekQxNmdBMjl2YjZwQkN2elZKZk81MGU4bDQzcVdaUWZQaXVhemZ6T2prbkFYTnJCTk9QNk9URmpISlVhWUI5MERXQnA0aFFVUmg0VUFvTnFYcmxESFRxQXl5aFM1REhVbEhUbm5JVmV2Y0hQbVA4eGo2QVVNOGpZMC9KbzFtWERDL0ZMMTAxKytMenVpdjhIcUdsUVlxbEwvbDRiVy9rdWNBeUZYVk80N0NBaXpYQlhBSkhaSUFjanByRUZPMU5UeGFXMDQxMUp3SVhmSWNXYjJuRCt5WkdkMWUrK0ZHZ1RGS2JBUEhqRUlOTm43amgySGlCZWMybkhZOEwyL2hvZWhza2JJZGJWSmJkcEpWUktrdmNzcHkwL2pCTVhTZ3BDRWJaZ0VFbDVOU2NmS2lXRkQwd0sxaUVQZkRnTWJLY25WWGZNOGEvMzhHUWUrSHBqN1RrTXduUDEzZlBiZjhadjE5cVRsMWUrOVArS3ovLzY5L3dkc0FIbk9RYjc4VW5PbUlGOW9xMUhONDVENWxjWU9PdkdHMU4ycSs1Mlk2M0F1OVloV0RZa1ZwcHozSU5rUGwvVlljSlZlOEFUSzZYcHhDRDhjNng1SUVUUVJsb1BjVVZyemI5TmVHdUsxcEhOb2NLYk9RYzJLT3Q1QkJmcmFleURzcHUzaldzQ3Q4ZjE0RS9xMUJKVVFIYlVkZXphd2l2TzdsQnAvd3JUVjQ2SzlMcWRlWXZ2eFNaUDM0c2tXVE9nTFBXRmFiTmQyWlhOVlZPRHJtMWVrUjFGOFZpN3JROUgxZDFsU3haQ3RISU9yR0tPdGFNM1ZoU3B4dDRYRDZrTHd0WCtYVDR2RWdISnoxYnhEdnUwYjlnYjVuNkJzcnIwbVVtQVRBcnRvY2Q4SmR3RjJnZHgzYk10TFF2Sjc2OW03TnRjSWt6T0ZYeUZPeEJpSnFRanU4OThhajVCWit3c2U4VGZDSTRvNXZvZDZoS2tuNVpOZkk4OWNWejlpN2p0cG5FL1BRYVVPa0hUR2lSdk1mMUJ5bkk0ZEJEVyswbTRDRjRaOE1XcVZRemVER2dUWWwwZ05JZExCMVpHS1FicDRpY245czZPQ3BRVCs5dWdnelpUYmcwUUhtVzlMWUxFU1Y2eUVBV3Zjb2NZWktpRThDaTczUjh0VlZpTmVHRWIzbmJ0R29JcHBNSlFEd1pUWFRQa1FleTdFYlpPTmZia1BPaWVkYlY2S3MwZFYyOFRGVXRFS08xLyt2d0FBQVAvL2tOQnVNOVhzQUFBPQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:51:09Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798919469"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: 5C4U3FTCCX5EFXMUBQRBNAKPUDGOIVQLYYM5KEGV3LTTU6FI46RA
    zaentrum.io/values-checksum: 07aee0fe366f8abf7c597dabee3a277f
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "800"
  uid: 7f451e9a-df56-4eb9-b11c-75c5fb829aea
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzh5OVdaT2p5TEl1K2xmSzZybDdMVUNwNnFLdjdRZEJKZ2hTVXBaUWl1bnVhOGNZVklBVVNPelVpSTZkLzM0dFBBSUlKcVd5T2xmM2VXanJicVVFTVhoNCtQRDU1Ly83NjlaTFYxLy8vSHIxVmw5Lys1cHNmKzYrL3ZtL3YvNU0zdmFIL3hXdU1yVExWK0hYUDc4S25QREg3eHovT3llODh1S2ZRKzVQNGR1L3ZuOGJpSU9Ib2ZEZC9mcmJWK1I5OEFmaENxME84Rlg0bjMzd2xtU0haTGY5K3VkWGJicy9lQWg5Q1hacGhyLzA5YmV2KzROM09PNi8vdm0xZk1Wdlg3ZTd3d3AvWk95T2g5V1hmM3RaOHU5czkzYncwRzlmNkgvODI4dXlMOTQyTFA5L3Z6b2NrbTIwLzdjWGhydnQvc3RoOXdYLzVjdDM3c3Z1NTVkRHZQcXlXTDJka21EMTVlcXRmdmV5NUxjdnU3Y3YrOVhoUzdLTjNsYjcvYjlXVzg5SHEvQy9EbS9IMWIvK2U3dElvdTJYWlB2Rk8zeUpENGZzejMvL214ZisrQmYzTCs1Zi9KOEQ0UTlSN0h2ejd1M0xPVG5FZi83MzlndCsxeGUwaTVMdGw5OS9QNzZobmlmOTl4WlArTTh2dmhkc2p0a2U1clhkSFpLZlNlRGhoZHQvOGQ1V1gzWS9mLzQvZUZxSDQ5c1dUeWo5c3R2KzltVy9naGw5U2VqSy92NTd2RUxaZjIrLy9wL2Z2Z2F4OTNiQW01NnVEbDdvSFR6ODN6V3BPSzNlOW1SbjhIQzQxbjY5eHVUcHdXNTdlTnNodEhvam94djkwTDdzVjIrbjFkdlgzNzU2V1dLV3p6a0o4RWxXZlJLdVRpdjA5YmV2bTZPL3FqNzk3eVBIRFZiL3hmOUxFUC9GL2M3aDRhSmRzUG42NS9hSTBHOWZENnMwUXg1SXdmOWJqcm44OE4remw5ZW54YjhPbHdNZU1VenM2MnF3UDJncVNqVjVhRG5XaFhmdDZkR3hwV3lTbWtmSDB2ZXVOWThtTmkvSzI4TWZrNFdVdVlsMDlBZno2RmtWYy9ZM25qWGNCcWw1RGZJaDhsTWw4VlZ6VS92NzJPQUNSVCtGdG9GcXowWnU3STlORk9URHN6L1FPU01WODFCUWNsZmVrUGNpOGh0TkZ1TkEzWndDVmN4RFZkbFA1RkgxMzRKeURtUXA5dE41TkJsSXAyQnJ4TDRzWGwzYjRHQmN1Umk3cW5IeXQ5TW9WTDlIOER0NTlEQ1ZwWk9iU0p5bkxxT2xZT1poaXRidVF2cm1XTXNEcklFc25ZSkV1cnIyUE9xYTN3L2J5RU5yZWNScm80M0RMRlFqZGo1eE1KYXVrOVE0K1phUytZa2svbHdxKzBENEhnV3B5SWZxTW5Lc3kxNVR4VlNUZDhmVllCOU44SGNXZUR4bTdpN09VU2dnenBQSitCYXFlQTFsYWVkYXlzYTF0U2kwaG10UFZZNnVZRzRtVWZiSEtwY1F6Si91RmRuVDZHaW15ajYwVER3T3RKSTNSOWNheGs1NlFhNk14Mk9jdExHeGN4ZlMxYkY0cEtrdW51OGZxM3pFL0E1ZGc0R0pBaGpid3pNZXAyc05ONXJNaXovblBlL0Y0NUpITzJZdE5xNGQxV1RxV1IyZVFublVHTjh3ZGxVKzh6Zm13YkhRL25reE92eTB1ZWVGNVVTaEdxTWdYVWFlUFkzODlIdmtXTWJCc3g2aWxXVnlMOUV1MHNaWjdDNGtQaERNWEZPVmpTdEx5dXRTMFYvbDBXRmk2eWRmWFVhd3h0V1lycDRWSGhmV3c1RThhN2p3aFF2U3h1ZklWYzNVc2MxOUtJK1NWYW9nZjR2M21UdlFkeWJhbUJjMW1UdTRLc3BkYThacE1uL1V4b2MvTkhtNGNLMExjdXdabW15R3NXK1oxMEJWc0V5MTF3ck5NbGQ0aVBBY0hIc09ZL09zNGRvZm14dDNRZDQ3MlpxNUwydFVMa1E0SDQ1MVBnV0N5WVVxT3JxRDZjbXhqSTB2REs4YVBvOUVCci9KeVNqQ3Y5ZlV5OGtWMEJHUE5iVDFQWXhSUlVkSHVQQ3V1b3kwTFY2eklSK2s1MFNUSHlLODFrUWZtRWVRRHhnekYrbXFtTHJKNk51UGhiVDM3Qm1INTgvb0EzTHVxblU5QmFxWk83WnhDaEpXRjhSRWI3QjZob3hkZHF6WlcyaEwxK2ZGTUhkdDZSUUlpUE1IK3ZBWnI1dU4xOVU0dWFrVC9WaEkrRXpCR3RJeEpVNnFyTDJCZVE1eUxmcHA4K1VhVjNNcDVaR1JOZVhzTFc2UHpVOUZ6clBjekJFVXpyUEVZNUJ2am9GZ3JvUFU1RjVUNWVBdU52UjlvNDB2dUtuMnlFV09MWjNKMlNEajFkTGhLVlJSNmxtek9GUVIxajhnTytVWnF0Wng0Tm5HcnZnZEhqdCt2L3U2STNLUmlwbWZqQkk2ajJLdklzZldFZFlmN25vUGVpMGNtN2tQK3N3OGFLcDRuTWpTMWJXV1ZCYlFNUmdZc2ErZW84bUMzN25XNVV6ZlhhN1gxLy96VzhlbDhiK3cxYkhicnJhSGZ4MHlWTHM1VHM5UkptbnE3T1RiMHNsUHpXTW9oMWRObWFGZ2kxZk9sQnhoZGdxdElUZVJwU2ZYbHZiK0FCMWM4ditQODRXMGRtMjlYR1hYbnU2MXNaR0hJR0hTeVZmUmVyVWcwclZVeGMyckpSNDlrS3FINTdtdGIwT0x4eWZ6K3BKSXVTK0krSmxyWCtEUHZqQkUvaFpyR01RRnVmVG0yaHM0WlZpRGFPTkNTamQ3VFdWUDZEbHlCUEVZcWtybXAyWStrYVU0U01QclJKYmcxQVg1dy9OeklwWW5BbXNJenhvaVRkYnhiWEYwQlBFUXFDTFdycHlXRUswRjBpZVRGWDlaYzlGa3E1Lzh3YnlVd21yM1J4dC9FQjYxeDUyb3FTRUs1ZEVHYmdaNVdKc1A4OHdqYUd2OC9iR1VlL2lkWkJ3SExSblZ4OEs4QTk5bzVCM21wZmxzRFU2RXhyN2pHbGlYRE45U2VPd09rV3A4QXhlYWU5ZWhyYTZ1UFp2N2d4bm5EblNFVHlTZGMvYThZTFdKa1RzV0l2TWw2ME10RHZMNVVqRFh2akRjQkxuMFhWTU41S1lLNzQvbjBmUFlRRUU2aklQdEpwcStqcUxaZWhUcDQ5bkZWeEVIcDFHV3NzWTZjY0hXdklZeWFDN090ZldqWSt0RFRZNDVuMGV4YjUwalhWWDJ2anlrMzl0RVdxS1Y4M010L2h5T040M3ZEUFBRdW1ENXlXcjcxOUlXOE02WWFDcTh0cU1kZmM3Ukh4aVptNksxWXhzWjF0elBpK0hWdFdhNWF4c3ZzSy9NYzRPeGZuSlM4MHIydXBxL2xzWmNPTWFhUUQ4SHFaaTQ5alFwOWdkdUY3eWZwb3VDN1N6emhZZHYydGk1eU9raDg5UDV0Njd6S2FjOENsVmw0OWhHRExjcG5JM2xOM0tyVVhuRDQwcEdrWSsxbnowN085WU12VkJyZ2YyTWZJODdUT1paSEtqSWNtMzlpdGZrSlpHSVJUUmd4dkprb0VDOW5GWndsdWZQdm1WeWptWEVvZnIwclh3WDFZSTZHUlBzcnlaTE1LWmdJTVdPVUl4enlINVdmRy92V0RyeXgxTjRub2JQOVhoMDlBWm1ndVhCdFExOFkyVitMc0p2Nlh3MjhGNGlzOWRBTmRmRXd0RHhXUEVlWDh2dkRjTGpaRnQ5WHF4UlpWVlg1NGlPNXhxTzlUaFV6ZTNxZGZlc3lhTklHeHZEUUYxKzB4UWRPUU1kT1dEdFRxTWxyMHc5L045WWJsUnhFT1JZeDE2R1dMTzdDMmtRcEloemJRMC9rK2lrNGtaSlJsRWdtSHRzbWZnRHJaajN3YkdOdGZkMGlaM1UzQWRYK201NUJMZldKRDN3VG1ybWZtcHl4SnIvZnJxeDlodytHNzZxNEJ1S1BFZHR5QTg4dTduMnYvbys4cnZxTnNlZUI5RWJ3VmpQd2xUaDNPVk13cmRuS0R3YzhSbDByTXZKelVlYmNLenp3V0Jlbk9Hekx4aVNEN2R5Y1U3eEhwZmpqV3QvWTlhb1dHTmlrUlA5UE5sS0ovZEpBVXVoT012Rit0ZkdQRFpPbHFVY2ZIbDB4TmFsbjZLanErSzdjdlRRK2YzUyt0cVZuMlA1WnF5RTl0d2J6M0dFR0RuQzRScGEzTWtSbnNqNUdNOTJ6cXZHejdZejNsK1FzUVMyZWFwa3N6NVhWcDdxOHlHZWpxNktBejhaWWowVys2cTR2VDBHdWlkWHNyK0JFTWZUOVZJSUJ1WUJyQmxadW9TV3lKRXoxNXAzYWFIMDdVZXh6NDN2ckQzVlhIc0RQRitSNk8vSHozbC8xejRGQXdrNWpNd0VoVWU1Vk5hT0lQTCtsdWozdG83WjFlYmtXUTY5TTJwL3cvY1g5bEtJSmJrSmM2eHJsNnFaZTVhNEtlOU11cjdZc3Raa1l4T2syUE1jNVZPNS9aN1cvcEs1Wm40NjI0ZVdVZG8yZ1FyUEx6eU9SSk9IWUc4MVpGbm9lRlpOWGgzTHhUWlRodTlVZGkyWno2bWNHcWZGZG5ieUV5eWpyV2YyN0VWcDVSTTdSNDYzMUViaENyMFFwT1laMjVTT1BjMjB4NmVzL216akZLamkzaGZDNFhJZzVkakxuZ3NpdHBqQkpna2JPbXl5a0RoL2dHMVVjYnRhSHREcWRSZDEzQ2s3YkF2QlByTXlKWThpMzFJZWxzSUJoZGRkTkczOExSUmk1Q1B6R0dCYndwNmxub1c5Rkh3L3pMQThiN0Q5TWJlR3cxQlFodXlZbWpwK0laaERMQS9XUURxNU1sL3A3QVcvYyt6WnptNk9TVlVTMTdxOGdnYzdNRTdCbXRWLzViZzVSNGluWFhyOWMvUjdVL2RobTM3STRUM0Fka1IxdCtCL3VKcDlNRWxuSjM5cnhOZ3VoMmhGWTM2ZXhjZHVZU3UwdmVETXQ1U3R1eWh0MW9ZdXdYZWNrcnVEamprVHVTeHR5a2tLMzhNNjVlaFp3dzNZNFk5UGVWTS9zbWV1aUtxMXozMzV6d0Y3OFk2Z3JEMTFDWkdISHd0UmNHenRSRDg3WVJ1ODUva2QrdlBtMlNGallXM3JqdDlPRnFQRHhKN3RRdHNnZHBCbElGOVZoajllemVzdmo0UGFzTDN2czhoNW5PRDcxakpQb1QwWGlUeFJuMkxNaThHNXVYYjk5MWxqRHdwN0hkc0s0Qjg1TnZZajR6aklHMzZWSEpOSWlLemo4V0k3bklsNmFOVGY2ZHREL0J5RiswRWlHMFEzMHM5dWpPK3V0UU83SURXM2VHekJGcjBTdjJKK1kvOTA1QW9JMjZURGlUVTcrYW1idVZmdTVOckdlakxBNTBMTVhTdk1zQjVjTGI0ZlhWVmNlNEtaWTEvWlRkSFd3M282K3FYMXJ0ME5ibXBpdlRJUFV2RmhSU0pTUFdQR3o1Yk9RWXJ3blpOTUZueUt4K3JKL0JsKys4b2xOKy96enhuZjBlZWwzQi9Fdzg3Znkxd3Rhak1oRWJ6dmxhK3VIU2FXaTBKMXRwdFl3OVBFSnMvNmdmM3Z2ejd1ekUzNjdDRjIzMG1jWldMVE9NdHJiYytwcnl1ZWZlR1NPWVBOY1lYdDE5RXZqU2Qzck9IV1hZQWVYK1B6Uk04WFdvMk4zRmtTWFVsdHlkcG5OL2FmcmxIRFByam52R0JicGVOZW15eWt3ditidjNMR3o5ZU5NalBNMlh5K25DbGRkMXhJWWpocWtJcUhsNWI4azMvY0ZDRmZOUmF1NVhUZWsyUThidVphbDgwUyt4eVB1NGp4ZjJzKzlhMjlwcjVJN3RrdTlpc2Y1MzI2cC9EcGxkbnJxeUkrR3FhK3REbERYM2FObjhiSlhwSVJLeGRyNTYrZHBXdWhqMTdXWENFSDVQd3E1QXhNMGxudTRudGthMlNPZGJrdWFjVDFEdmtxOURGa0FJaHRyVVhhVm9xRHdXemdEL1NObHJ5M0xwbGttT0o4dVJFZHl4U3huUEhCV0VKQjBpTm5kOHBCRVRYRzl0Z3lOVk5zLzdOMlMrR0Q2ZU1aK1A4aHRuOFc1OGdUekdFUlg4SHYvMFY5Y1B2ZW9MNWNQYjdYc28zQXIzZFM1ZW91eldPWVZIRzlHKyt0Mno0MHU5QjlkM1g0dXgwK0h0Z1lxZmtRanZYWXNJYkNqWGRYdGhqV3Urb3c4MU1ENHB6VFYrM0Q0NEJzNGJqWDdxUHlOOXFRck9JWjI3YThiK2xZYnI3OVdJeU85UGQ5K3F3V2R5TFA2SlRUQ09Mc2hYMkxwRk93blpmeHVkRGlFOWYrK056ZXRidkdNODZ4ZFM2MHBUbkVHVjkza1paTHNhWmlIYVVramoxRG1zcG43a0FuZm1raXJSMkl0U3R2N21MRTQ3LzVXL0FCV3VPQ2pQQlRpTUxIdGo3V1pPbnMyTVlPNng5UE5XTi9iT3hXblhxS3JvTUs4ZERXYzRJTy8zamF0bGRTeDBMNzBOYVJxY2E1YTg5MnZuRFp2Q1NqeTh0ajQ1azM3NVpMRnFibTBiVm4xeVhFYlpkdG1ZRnhTbVBYbm5mZUNRRzlCeVpDakJ6cndubmo3clh4QnpwWHlrd1JJKzQ4RDRXZGJHQmI4T1NueHZVbEdRa052eEg4WFpDcndhelk1MS9lcnlBMVkzZU1ldVluNWtVTVJoOUx1Uy9vcUI2REs1L0hlUmFQL0lISnNYczNhK3hka0pwWGY0RHRVWlBHWkxrb1ZFWFhzZmc5NC9lWDMybkVMQzdUcFBkTU5IVWc2NGZpdGVTREZIR3JoZGFoWTBZZDU4ZzkrV1B6NEM1NWlMZlhZNHV0czlpSUdmZnFqTW8yNzlRWDVGMkZiVEVadUhHUWlIdlAwbTc3aW1OOHByRlBDSGtRNGhQMjJMbkZQVVo5MEM2NU9QZ0Q4eGdxVWh5cTBUZE4vdXMrS3pOL3pyZEg5N3l6ODNzdHYrbEdQTFcwNndWcUs2aXplTkorRHdyVktjeHBJc0RmNFZ5OUNzUDk2blVYWVp2Yy9jVTdrTVlFc2IxVTdibkoyQXRkZHMzNDBKYVRCWS9sT1BXc1lOK1NEOEhrbkZ6ODVsakxVK1ZEYnZiYVdFZU9aZnp3MHd1MlI3QnZnUDZLYjBMdThSbStQL2ErRVBUYStZeHMwWGorT2ZJdGlLUE9DMTFUczAxcEhQclQxNzNNU2I4akUvUjdOK1ZpVUg3bmsyV2poVFI0ZDEzYk9jdWI2OXZLVy82MU9VaUNMMXg0M3pMck1UMUdUb0tCc29mOFYyUGQ3OUYvK040UEJIUU5zWjVYQ3QwNzJ6c1c2ckRUcGJXdktwbS9MUFlSejVmSDl0Q0JPUWNkK1pITDFYMDNkdmVPamxUTlF6QTJob2FLOG81eFhUMDdRNjhxT25qMi9KdjJxSXk5dTNJampFOHpOZzVCdzI4bmVXMzA1TmthdGg4NzhrLzM2VVJtSDFwK1lSRWZlcldVYzhlOHVuT3RDNzcrbkhkeVAwVHViK2VnYW1PazMybllQbFFmaGpQSEhuWFlhOTE1OElsVjZxLzc4MlprWFdsc3BWOU9hT3ptdVdYN3AyN21jbndjZE5oZlBiSDFRL3RaOStiMjN0VW5sWXkxdjl2MEljZzkxVEh1R3FLcTRROVBPdjExNlJTTVFmL0UvaVBWT1l2UldsT2ZJdDlDMTBCQVJ6ZVh5cmluWjA4anlQc01kTTYxNW5zUzU1WU9vTS9CdnBHdW9TcWVDeFNrYStzQ3lhbC9kTDN1dlp1cmZXWjB5NkU0THczWkxPSWxIYjRuZmY0VEk1OWpoZmNIQm1yNzJvMDViTitOSFIwbUMrNFoyMzFtQ25yMDVLOTNVYmgrZXZidytqN3Vvamx6dnUvRmp1QXpjemQrSkswd0lJN3dkSFJLZjZlTS9mV01QZXVhYXhGL1lzL2VmMmFPTks3YU04L05KRzJoUXF0bmxwaTM0UkQ3TDQzNUhwbjV0QkdPVkYvN0JVWU8remdzRXJzZmszUHdoV0VXcW1MdVdjUHRKSjFoMis4VTVOamY0VTdzZXRRd2VGRjJjRzBqZGxXRmM4Qlg3TkhwODJLdDZKekxYRjF6SGZEM1Ntd0tmQ2RVeGVkQUVJODljeXV3SmJBT1ZlNGRuNWxHL2xMbDQxQ2Q3VjVKZnBPeE56NktCU0o3NUQ3eEtCenJtVE9ZS1g1cW5IMmhsaDgrVkRHSjRudVZQdlJVYkVmcFpmNFViRVpyR1dtNTlPWmE1am5JQ2RxYklHTWZ0a0Zld3psMW9uTkxXWS8rNjc5NkVKemg2dEtCM1V5a0pYNVhXT0lSVGV3WDU5cDRscm5DVVBlVE9nSzlSRVdQcDFHb3huRklQM2UyK0hlQUtEOEhxU2g0bG9HQ1JEcTZscmtKOG9mb0ZtNHlFTkRXMzZCakF6TlpJTE1oVHV5cUpncWVacWRndk9sQ2J6Zk93VHVJOXdLRHFIeUhad2VDeWJIdjA3YXp0VCtRQUx2NERIZnVMQTdsMGM1WDBUV1VSMGt3MWs5dWl2WVFXMDRKU2wxTFJvazcwRStoTFYzeGYvdUNtL29xT3JxbUdEdkNEQVdEYWZLOEdPMzBjbDJIVjBjUXo2NE5PZUtOYTdseGFGMDRUYjFrQWNSVXoxRm9EYk9BNWwzcG12d2tHTUFaNEVQTGRaUDEzQmN1YUM1Y1lzL2lFazJPeXI5QmpGWTFIOEcyWGRTeGxGb2E1ajVCVGRkd2pEYkJMVUxGUXpYZVVlTEE4L21yZ1orNTBLTG5hczJPOWI4MTM0TTJFOXM0ZVlKNTFKSk5MOEtjaWRsMDdHdnBPenhUdVgxeTdRaWZqY0oyNDRPVStEQ1RSTkpCUHUwWkNyWlRncEJXbUJ5QUtpWmVhcTdEOFhTdmpXZFEvZURZODhoWlNMU2FZaG41cVluY01ha3lDRkx6R3FwS0hzcTM1ZGhWellmaXZpaGsyYk5uMTlBeWM2ckhXN2lhNHU5YTBzWmlCVmgvcGNxV3hPRWtibVZMV0IrOWhaYU9nblNJUXBYazJBdTdBYi9EczRhUC9oaVBGOTRKZnZwRWx0WkJhbWlPTmR5QVRGNTNCUzVMbExjaGNrQkhTcnR3Ykp4ZmtsSHlzbDd5czFjbmdXZGJsNzAvQ0pIN2hPK0dNUE8zMDIrYWN1aWNDMVFYdE9iQmgvZzVubXJHV0srVU1hOG5pR01qZnpzL0xBVnpIZHA2Rm80M2g2VXE3ajFyTm54SnBEUUFuY3ZIZm9yUGozSENlNmtMdzVPZkxxbU5KRG1UWmZVY2M0ek83b0wvUVczRDZ3djRaTE9qWjdtcGpMK2ptdmkreWdubXNqbmZLSkZUTi9lRklZZDFLYm5malN4WTEyTWllSTloUHJWOUhlM3czSmVxa2dmQ3NpdDNVbFJYWk0rTEllQ0Iycmc3aWVROVN5eGxmS3BzdWlKbkhQZXUrZk5pbEx4VDlYVHlWQkh5WWZYOGNuWnliSlB6SGdsR05CQU9XZkNrbkxHT3czZkNVcGpscm1VZUMxbkMzM0VIZXV4dmpTV1dSOEFXQ1FvZnFqRytrNy9SdU1CUFJ4QTM3dUtNejA2S3o0K25pSnd2SEJDK1Q3U3RtZnZyTEhOdEkzM1pTakhlNStCYWpDUGJCcWx5REdXZXlIdHFJTURQbWVMYUZ3eWtJZTdadGVPelordERza2RvWTZyaW0ydmgvUjVkUE96bnFqQ2VoV3Nydkl0dDYrc3VtbDZsQTh5dkhBL1JSOFRPY0dOZlJadUY1Yjc0QThNTUJITmpwR0wra293RzA3VzArem5QQ2h0cTd1QjlGOFRjZlRMa2NrMjJNOEIrT3R4czcxbG1aUWZra28xdFRuOWdjdHBZUjBXbGtHbnFlcENmSTBNMUh4aGNiK3h2TjVHdmlxZEExV05IMk5NS05ZSkhnYm9GbGE3RlFrcnhieVpndzJBZnVNZ0JWWlVycGY1UDZaaWUwS2FycWtrRFRBTDFHVXJmcHJUanNJeEZjKzZpMDgvUG9hWHZQYXUwV1o2SkQ0ZzJMODJLc1cxNXp3MWNTMy8wVlVUcUY5aTdEbVFZcjVmTyt3dCs0RnBhMG9sSFZabVlUSUd6SEpzSnRwTlp1U1E1RENNTHNHNVh6TVhDTG5WVmdSWFo5VmRYYlNJdHVWMWROUm5BbkpBcjg1bWZOTTZSeVQxalBlempkNnRpM3JaZnE3M0JPZ1J3YXVtUTJLalVyNzV4ejBXZXFsd3A1dnZzQzNOeWI2a0kyd3ZJc1YwVVFEN3VjZ29HODhoUDhkbVRZbmVMYmJEUmRVcDhTTWo3MEFvZzVGanp5QmVjYUhvZG5TZXl4UHZwQmRzb2pmb1lpY04yQmI1WFhhaElWRGh0RExsSGJwS00vbWN5S0gwUnZLZVpuMWE1WXRlT2w4VnZTVnhSWXlwSWFXMEwxSDVVNnhLcTR0NjE5U3JXMExhTHFuVWE2N0dmaGtpVERhanR3WFpjWVorUitROXI5K1FrUmFlSmdIMTlIdUtWSzdEZGhpZFhYWGJaL3J5LzFaRmp6WFpRcVZpdmlhbld4Q0lZQmpkVjlnR3ROYWlQYmM2Y0J3UGJZWGtOSTk2b25udUdtcHpvNkFubXNIRldOL2l6NTBYNTc1MXJQMFhQOGhDNXFZdWNRZXRjdmZpYytlQmFNejVVbDlqdVRGNVRVVm1wK0o0MVVNMEdhOHpueDRLY3AzNC9zMjZ6ZVpZRE1lVG1jNXExVC9XcVBXWHZ5Nk9kcTZJMTNpK1liMExtMXNEUVJkckdmSUQ0U0E2MmR1cmk4eVhqejRjbnc0NlJNekE1Z3ZHb3JXK1o1OVJBL3Z0dHprYU1vRkVUOUNIL0tsNmhiUFcyYi9sWUIySUxvMk9wYzFKMGNLd1FOZndkaWowRjJ6dkhkNWRuNjhqRjYwTXdxMFVjNnhKYStCNlpKL1hLYS9JZHBrcTd6RlVHK1NoNWdab21QY1p5cXF2ay9jL1lUbWZxaVlyUE5Ua20rbEoxSWkweHJ5K0plWVg5S2Q2eG1lMGNXK2NtRytVY0tHVjlVVlpWQTdQcjFXMHJFN3VGVm5hT2RSVFlKdGJiRzhEdXBPZWJjeVZWck9jSSs5VytPZVBkMU0xVzhpaVpkRlIvOXVpbkxCak1lTmZXeWtwTTVsM1lYeW1xbmJNZ1ovZENZMzNQNGhuM3ZyUEN6eXkwUmpVOWUyOUtwMkJna0NwejYzd01xb3AwOGFjRnVMWFRoRE1rODBtUjUrWk1zWGx6OFFwWVpwUHFJTDV4RDllZlY2d2Rhd2MwYzhLVEFZTUhUWTJrM0tmZW1BUCsvKy8vb3oyUlBFWVJEeTFxbDk2NUsvaEFNSzlMVmJ5R2FwaEREUnZkRTlBdEE2M0JEa0RyQ2dmS250emRkNjRkVk9tYnpENTljTThLek5PSDk0MmNjU1lIOFRRM0RXbStVVjROVXpTWG16TzIvUVdRN1NYMlA3aWlWcXVvQjV5NE5nTDhJSlBMdmJuSHRYa3YrR3JOY3NqN0hyRU5DbjZ5REhXeDM3U3htWHVWZmdRNXdtdmZ2KzZWTDExZzgwZ3NqK3FmcElwdkw1L0MrZHljdlpxY3VEQ3diVTV0QzRnVGxMVnZSUno3Z0ZhbWp0eDF2KzBVbEhJeXUvank4RnphNHdvYmErL1U3Zlc5em5mUmNvRHZFL1RnMnRQSVRjVmNHME9zNUVyekE0bG5EVGZFaDVKT29XMWNQZXgza1J4QlhsVDQ2NE5wTGNZN1NTVGRCN3U1c0d2UFlGT3RGclF1ZzhiTEF2VVNlOVpENUZzSzlrK3hmM3Q5NTV4QWpLY1ljM1VtQWFPQitsa0hhdXdGY0xZbTIzZFlDdGl6M25YdW0zWFBnS1ZCUjVjdmRIR3BFOXQxUkttNGQ4M3Fld1EzdzhTS0VwNVp1eDdkbXUraStVS2FtNXN5Qm5rTmJWM3dxQjNzSjlpZUxTdmRqOXFUa3JzREUyck9zVjFPWXJubityNFZaOUNlSGpWNWQ2cnNoY2JkdlpVRXA3QmxiOWJYU3ZBNXRyWDlyV0hSUERlSnc4MXZ4czJQdnhZM3I5Y2dGdkZ0VHpYMy9tSjQ5V1FSbjVsVGFPdHJGK3NFZ3VuK3Bxa0g1Tm9qTm5aTzQ1V3pHZmEzU2UwUXlJdFFNVGJNMXE0OXU3NWE0R2ZVOXc4QlRzU0d1dFNsZUhTRUpjZ2MxQm5WY01ETTg0UUwxaWN2YkgxeEdmdGF6dmI0ak4vTURiWnl4RkkxVjd1cytjMlplRUJWbjFmRjJNamFicG5Zc3AyaFcvcGp2cEJlWFN4MzFxeGdUWUd6UFRjbGZaSklVcENHZU04aEhrQjkyRGJmZ0FXMTRJWFBVK1FtcS95bWVobHE2aFBrU0gwQjZ6UElLOXlXVVpETG9yNTdtVkM3ckpuekVhYno3QTNydUpla21zZnRITmZ3RjJyQTZ6blNTZHBkSzl0WWg5NGF3SVlOejlSbHo1Q3ZFdCs3a1AxM2E5RHdXbG5LMmFNNW5XQnJsT2VHdWE4aFRsalZDTks4em1QRWZHYkVRUnFpVU9uQW9UYnFpdUN1Qmw0SzBOa1FiOUJrN1dFcWF5eStqc21ydTZkZ0c4WkJhaUMzeEhEVXNKL0hObDVZNGh4YjM3cTJNYWZmWStZZ3ZYODN0dStlc3k4WXIxVk1zZEIvbE1tbmxEVno2bG5ETjZ3ekNwOFljTUlsMThDUzZsNXA3US9NUFpaellQVFpoaG4rcmovQXVsVFBYSFVaTFhoVE5rejl4VEFOWmNtTHI0YXBXNHNsdG5lbEgwczBmdzdLbURGNmhKaXRIVk1HSUozM044cjFOUldQeTFROGhRVStvTklUSlZhbndWWnpESVE0YzdlbERra0RqdVJIWHBLUk1IdGRYcWZKYUsycDRzR3o1NUV2UEVTdkF3bjVhTGJ6TEpkcnl5YVJTVWNBWHBSNWtJcXBaMTFRSVYvaEdKM0JQdHFheDFCRkIzZFo2dERuMm5saC9BM3dEMDJKOTlVTHhUWVk1UHhRZjNJNU52ZCtZUWZSR0dROUhsRmlBZzYxYzkzQ0ROeVdrVWI4SmZVc3ZKZm5TS2UySGVVa3lSeUJaVm9hSlI2MjNaNlV2V2NwVjhKVm9SL3hIYk9zZUFvb2x3VTZBYTZXMWYxdEgvOUthamt5QnFOSDMwL0hYSTFORW44Uy9jN1c0VzlJem5QWnFOSFU3bzBWdkhkbStySEM0RVBnZmNKMnR6R2NBK2VNK1VDd01STFcrYWVRQjB4RDVxdm0xbDJhVjBkUTltVGVEMWdueFA2WTFBTUJ6dnBKUFBwanRQQUZrVE5TdEhmdDJSRHNqbGRHOXRWWkhLaEs0Z0dtR0tIeURsU04zQitNdm1uS1FYcDl1b1I5ZDUwSjhlY1kreG1GZlF4WWI1S3JWa2djMHBvVEJpTDgzU2RsdnFpd05FZE5vVFVtQzRuVUg2ZGlqbTNqU2Q1a2JKUGlJRjNTT0tTRTU1ejZBLzJnRDk2enl3aERYS21iR0Ira3B1ZGhEa1c4UEw2WncySnlPdGtraGJuVCs2K1Z1K0g4OGF6QUd6WE9WQ2M3SHZ2OTJwblR4elBPc1lZYng3cWNzQ3hWdkR1c0QzU0pRM3d2cE55eDRncUptenF0cUYzTldud2t0TTRYN09NVThIQjRIWm1jdVhoMnJlSFZVMUZhM2l0ajdQTzQyVW9GakwwLzRUbXMyMzlndmJta2VoTnlSK05wNU5weDdBem1wSTVoUENXNUxWVlpZMTFzOGF4K0FleGs5L01GNWV4VmJHZDdUYTVpODNDdnM4eC9neGtLc2IyVWh0ZUpvR3hjVlR3R1BGZDdMNmsxcUsvdFQ1bmxBOUw5U1g2dTVGRGhzQzd5N1lWMlN5Y1d0aXpMbW5nTzh1SEdGM2p3NzVqNDN0bTFkUTF5ZjhDL1JOangvSUVXUGJOeDRoVGZsU1hHRmdYNTV1aGErRm5uZDcvbkNCY2VuL3RnVThTdlNwNm1UWXVSY0d2c0E3N3dtV3Z4WUdBQlhBcUlvN0ZJR3B1TzQ0Q25leVNQRWpMUEI4aHBhbks4Yyt6WmEyaTVxV2RIMGZQWXlEMkxud2VwQ2YrdnBjbzVHRStMNy9hZHVjMHppM1ZnNVZRMWM4SjhPTnJSV0RNelJ2SWJ4bDRERHF3Z05mZU92U0gyQjJBWUhvQXAwTEZtdVQrWVhmRm5JZmIxeHhETGdGeUhOOVpQb1JYdXNJL3YyZE1JN3F0UlEyZU1aMmRmUmR3cnpUVzhKSVVQNjJiQmx1WjF4enB3VUpGN0FEREV4NjQ4V3pEV0VZMC9mTk9VL1FsOEpOVjhjS3dadHRsOHUzbnZkT2kwZ0p3dnlDbFRqTUUxVUM5WitFVHlKZHA2VjlSQ3A1NnRYME81Vm9QOFA1T2tvOTU0ek1qR1k2TStzUzNyWGJyc1RQWStKdjVqTGdJR2dPb0ZmTmVFL1JpMjk3QTd1ME10SDdqZ042NGROZGFnSTg5WHhuU0xPbXd6OXhVcERyWXpWT1RrcVczYTJxZFFyV3BRVzdFM3dsaFpYNE5hTHVZTy9kOWEvNWF1YmVuUTJ4Z3dHbzlWSUZiRjVGUENxNmE2ZThlQ2YyTi9sV0FERWlrcDJCZUI4dzVzZGlTOUxzODBwM1liOTFLd0w4NXRmVnZQODVXWXk2U1o2MnV5UHJJeFgxM1ZDRS9MWUFhWXhGV05ONDZPSDNTb2tlRjdSZ1B1TGZFS3VNRHRKc0h2bTlRL2k3UnRvZXMwOHZ3YWkrTW9DWVRaenJVTTNsZVg5UGNWejRvbTY5aldobnBrWDNnb253OTFCVkR2T0VwOFMzbVlXTVlwRklaUXM0YjFtWk1NRDQ0ZFAvbURrTmo0NEovcGhJOG81NitPRUNOM2JFSitFWStKWW5KZXE4OUhDZmxzZjRBOUZNd2pIdjh6Zm4rS3h6dDdXNWFmMStNd3N3WFVLaVNCS200QXgwWXdZN3RBUldzdlorK0R1KzF5cnBIUHpjaTZsSEdXYXQwRmtROVMwS25mS3grZWpnZXdWR2c5c2NvY0dGNG4vQnpPczJZNnpZRWxWWngzZXFCNUovcjhLdGE5b1Brb3JjcW5kWjM3OGozUCtMbllSNUw1QWxPZGFITDhQejZ3bzJwd0I3M25iN0VjaGtGS3NHSkVKb085Smhza3BnWDM1bWpqcHBlNDREQ29jVlpBWG8wN0ZPZG1zakN2UHhZa3h3YS95VWU3VUJWZkliK1ZCbmkvNlhPYnNWTGdHS25ycSs2Y2JaRWI4dTMzWXJ2ZE9pVDFWV1ZiMnZyanBsNWhNQ3AxdTUvZzZHUXB4WGFPWjg5T1lQdGI4NmpFVlB5S3ZzSDNEZ2Y4RUFtYmM2UTE0aldHMTJBOFBicXFlQ2g0WVVwT1JUanZsRC96aGszUzhnT0lYamk0aTBZT2ZLQjEyMW9xZTM5dGF2Y25ZRXhUQlordm8yTmQ5cTlNN0N6SUMxdG5YcmZMQVI4aDVneUxNb1BkSkRYTXdFZFRaNTB1YzVoQkR2WVIza3RwK2JTaC9HVEFsb3psb1BnYnU3Y1pZWk5GMTNyc1VtdkpGMTRINHF2RVI1ZGRZMW1IK0JQUkdaUmxGOXMrZ3Zud0NseFNVYVFsOGVxbnNqL2FDN1QzaFZuc0U1dHI5N0k5YjU2aHZuYnowWG5HUG8xN0JibEU4SGNkNTRQd0NZR2NBRHN5NWVNQjNVenJaNzVOY3JIa1g4QTIyQVRiZFBpOUZyVXAxanpGRW40L2xiN21Za2l3L2toSHZtckdnYkE4dmpaaW81UHRUSER5QnFPNWdDQU80ZG5Hc0J6cm1IemY0cnVZalZ0NElVbFRqUklMVzl6eldxR2p4dUhPczJZN0RmaU1wS09mUTY2RW85L2JPRFo2THcrMUNRdU1UajBmbXJ0V2lGWlBCR2V2eWZyS3VvNE9MeWIveDNSeDVuNWE4MDNwVjZ2QXpaR3ZGcU1kc1pXTlZKTTE1S29SMXNkY2tLSkRtZWVTOWZKM1dCNDkwSUU4Nzh1amZDWnZNbXpiTW1ONGo4VzQ2RmZRaFlPWC9FVFMvUlJ5aTlkVy9INE1YQmQ3L0c4U1p4anRJSitVSWl4cko1ZjRIVWZDNm01ZW45dXgvWGRpOXVoSThxdDFuYWJUbU11YzRYRWllSGkwWm5PZHhWMVV4VUhxK3FudTc3VXg4QlZyZGJ3RjNIZkhleHZQcU4xRlJHOXZJaEluQVp2MmV1ZHpic2JYT3ZOczZoQ0Y0L0FVUUs0dE9IclhtT0M3YXB5eTVYcmU1Sk45THZ3MmVaajdBOGdSWkVVdXU1ZGpsdUh5REZMeEZONWtmTy9JelJFL2pmTzU3T29MRDkwNWtlM3M3RnBzREpmR2d4djgwWXpjZE9iUlNwK0QrNlU4V28xN0JlekU4VXh1MWJWaGY3R0lKemI1VUFwOFFQbjdLZUhCWnVyNkpndml1M1hVL0pEUDYveXNOWjdrWmoxWTBPSUthdGZ1dGVQME91K3JWUTF5STc1TjVHSkJlVnpvK2E3bmF0ajRRQm4zb3podnBsNlE1SVZxZFh3MFJ0YW83Wk5xWjlvUlJPQ3oxZVJoNVZmbm8yTVJaMnZYZUhNbGgwalpVYUpkUXdueFc1UG1JY0QzVXBVcjFxZjZ1T3pRQWJHSWhzNU9EUEplN0JNVU1aNmtzeTRlY013SExFL2RQQ0FGVGdXL1gyalZYZS9MWEZ1RmU0Rjd0czJyMFZFalBMNkZYU3p2U3FoOUt1U1NZRURvL1VnNlNWUTU0N3lEcDE0MVkyeTd1S2tJR0c2d2E3ZWJ5RmxJOVB5L1k4ZmkrWmMxczZaR1pMM0xmMmI4NXZwdnJpMnNWRkdQSklNZkJIVWdpNkxHcE5LdEJWOVdGejZEeURlMWZWMnNiMHdVKzlaRkNyWjZ2RnJVY0NmUXZZT05qeFRqS2U4Qm0vRGdGZWV2byt0Qkp4N3IxbjdST00zR3RmSDNEY0JGVTU5RW1uTzhvbzNMZkdPOXZrZUk4WmtHbjRya0Y2cThKT0dGVmJBZlM3SDJ6ZmpxaC9aU3IrRUw4ZjF1dDdtWCsyTzV3OUovK2lrREh2Zm81SVFudXJaK0plNU9PVEwzWFlHSllXVTN3L0pkSCtPUzVtVGlVd2cxMGlTdlU5MUREM3ROTVhMSHd2UGNSNkVnOHI0NnAyZDJHUlU1VUthTER1Y0wzMXRZRzNJL25vdHVOM2ZhUURPb201alh4OXV3aXhwM0pzU0RTRzcyNWgxWnQ4a2lEZForZnZBdDVlaFlJUW9Td0grWFo2ZTA4Uk90NzdzVmxsVFdRVWRNTEQ3MlUyWHIyaHJnRFlwYW9Za0Z0c2tkM3lONVp6YS8yWjR2Ri9tV21aUDRRK052Y3J6eG9DT056Z1dwZ3RmNGpWMkREcnc3dFgwME9NdGFNa3BJVFQxYkYxanFJdEpuZzhrek5mUmlSeDZpdCtheXpyV2VqeEtRVVprL09OWXdkZ1V6SjdqOTJUNjBaM2g4aDNxOUhLTkRxSS9VcUdGczZiZmVjOHJ3V1g5c2JKVjg5SGJPb2ZkcHUxZEhXZnRDNDdBODU0K25SenkzNHJ4NHBPUFRkMXJ6V1h3ZWFUVWJtbjEzQjZjeDlXbTBwTUxjazNOWjhSeHJUUDcwbWRaYUZPTitYb3lTeHJsSjJ1dlRoYkhmOVdIbGQ5bnF6VHZzM241L082TFZ2cjhzbVpaQVIweW9aQnZrMGhsbzBPM1psYno2SVhKVmNSM2tZdTVhTGdwUzgrZ0lTd2hoVURvSWNMOThheDY1ZG53R0NONldxSG4vdlN1YWhLa1dwTjJIeHNBbmxMTzNwT1d6QUpITFlsQjVXL09BeGFLZzFXNVFrL2tWRkpOdStYWVdVak5WY0cwOUllVjBJY0lxazdoVTV5Z1VJRVNDelNGd3JjbXp3V1hMREZweVhIODJkL1FzTWF4Z2J4VVVUbE1PbGRoWk5GV2FpMWU4amFIZE1aYkJmK3lkZUoxalgwWGZYRnUvRnVzVnBtYnVrQkpUUGdCNlFST2VPVmxJY2FDaU1SYi9ZTng0SmhaeHZqRDdtUEJ6WTEvb1htSVRXdkFzY3hDVXY4RXlvOE44V211dVF0a281NXFmdmU5NGpkek10Y1ByWkFEbGczelhlTEFaN3dqeDU2MEJEVG1IcW5MMUJoK1h2UW1rdGk3b1UvZWxOcWJwS2NCcVpteDJ5Y1FaSU5SSzVabzJZT3BrYlRmZ2R1RHhkS1NSZHBTdTY1MTlKS1dyZlh0WXBNczR4NTY5QmZrNTZqclhrOXE2em5MWFVqalhKRzdTWkNIOTBUeExXcUtIay9iWk9mdUNjWjBJbDVQTGMzdFdObHpCNU94Q0g0MFBqWDNZSnhyaTlxMTFGMHdCNXRsNEZ1eTMwb1NKTkpyemJVdVlIMm1lWmxhVWNJWDcxeld2MHMyenA4ZW12dWljYjFGcVVGNzcraFh2QnlNSDJOVUEzWEFyYk5GMitmR2MycFNPTmZObFNTRk9ET1MwYTA1K2FuS2hJT1pBaTVJUDMxN0cwNzc1bE5ldmF6ZGxBcTdadlRZT2k3TkY1N1hzUEcrOXNpdDBtS1Y4MTk1VFUyWDdUNCtqNGU1MHlXS3BlK0xQZngrVWVwblhjTnkxRHNibnY0KzVYeWRkZDJ2dkdUN0Vqc0NqU1hydmU4VWNLQmJ5TTNGMTFRdnkweEM5ZjlaWldyNVB1T083N0lpR2pQWFpFMWdIOWp6L1drRFVIV3UyQm1wRlF0OVJ3RjMzSlQyYXdNY0IvSzFXZ2xGUURSS2FQNXY4dHRCbkhYZk4xclhuZTFwMmZQZlo2TGtUSVYzVVp4dTRxbm4yVlhGSVVnMGZ1Sk5WZXFmZ3UwcTkwMTRSZEdiOTIyUHhVakhwc2tQd1hUT1JDYjM2UkpZR3BKVHBIQlh3d3drSko4Sm5ybXJ1c1d2WnQ4ZDl1ck5uMzdHYk92QUgrbHRBcUVFeTEvNjFOUXB0YVVQSCt0NStsYklXNU1NNzdaa0tsbEM2djFET01jTmpmdk5Va1E4RU0vTzNBRUZja3phWFFBbHg5YXdoMWc5SHVGZGw2ZUJhQ0s4emNteDk3UlVOT3dGT2NZNWNjTEhEZUFYaHg5a08yNDFlMzNvb1BUS1FhMG5mL2dOYzVGMjd1TThlQlp1amUzMEVKaTNTTjk1eFBhelluZlpXOXY0VCt5eUFWNVRua3cyUDljbWZhN3ZRTW5TUzdoOGcvTkczcDVXdDFGcVBRdTd0Tzh1ZGZVcC9ZeEJhc3V3dW4vTEdQaFZ6Nk5CYnBXM1VJOXRySCs0SmRLUmh2ako5MXZjdWtyNDIvNUYzTVgrSGRFOXBxeS80Q3FLQWV2VlY1VVBlbFI3MnN1VDNNTm0vSGFHRisrLytNWXhXaDMvbFh0b3M2SmUvLzA4QmFQZUZJYXFhUWo3dE5mVXBjcmJtQm85QUc0ZW4wTHBzTk5YTW9OQWxrUkpmRmRkZUxpRzhpcXVGUkp1elFZdnhjNUNLSExTU0JqTE5HSktiOVlEcFhXMk1tYVpualhidVRKUEs1OFhvUXNGTXpjS3dvaml3UmZ4bnFPZ2FiTEduaHJDWHhidHFpTUpSYnpGajJVSzl1MWlNYWRCd0F5VEJKa0o5UzNrd3JXRWM0alZUYVVPMHh5ZjhUdDVQQzdKOE5QY0ZROEVlQjR3VEZjMXRkdEhjdWd3Y0cxM25RR29WZkRaUllEWGZ1NlV0WG5ub0VIZUoyRHZkK05rK3dMVFA3SjNMQ2ZIUjAzTWlUVW45RU1tYjFMQkFJTTVRVXdaOVpYM1ZQRkNNQTlRMytnTUpZbjZPQllaSEhvNm5SKzJKNXNMQWlkNVF2cHFuMnJaVGpGRk04cTJOWElCc1FIMHpuUXVKWDdPOWRjbDhHT3dEWU5CTHhhNGxGVCtmSTRpbklEVXl2K0NES3hSOUoyYXg3T0cxZHluKzhYa3hTcWlTWS8rK0pYaEJuZngvTWtxb2taRThON0JnTEQ4aFkwalVlVGc3dWZaby9ibXNNNytyNHJFOXo2MzF1MzFXZVJSQTNyck1BVlR6WFpLTGsxMHJrcHVxREdFdDJXU2FiSkMxV05Rd1Z4MVliWmE3eHp5UXVoU3NranJsdE01ZG1JcDdmSGxyV3dQNU50VDVOT2JhSThOeWZIQnRmZXN1MkZoMjQ1Smdua014K0ZYZlE5amZUYVNyQks5UnJ6bG9jOXUwOGFSMTUyNUJjc2YxenZteUFmMmhheGpsbExuYzJmRjE1cFJ1eW1rejM5SW5yemZsdEpHSEtjNWUwc292VjdKeVhLWW1sWXZoQ3l0ek9qblAyUjIxZ21mZ2pTbjJuK0prQzFrZ2VEenUwSzZyMXhQSHdqclE1RHhWekQwN28vaXp3bm40WHIrcThQUG03MTlMRTRzLytTbmkvSUYyb0wxSTRxQ3EvMnpqZmtxc0VGa3Znb3VnbkpVd2R4WkhRdkxldnFwY1MzbGZzSGpvZnY3aElOVmpKeC9HSVhESDZkbXFwY2RFdG5aN0FkeWZCUWZEK1IrWk45WmJaWSt6U2krUDd0azcvTTdhWEdvWXJSSlB5WmNjeFJPQzBRUlpvaVlDNzZRWnZzYkx0Uzlsb2RWL2Q5N21sQ040RStiek90K0NydGI0dXZvd0N2L1ZmODN2VjIrbkpGanQreTc2OTIyNlU1RDBSV0lyWmR0elFXRFBVMW5oUTR3RkpOLzh1dkh3ZHgxTTVrTHFJOUV1eU9pRHJia3ZTQjQrM1pNbkhyamc5a2EwakpBU1BVcFFyR285bEVUekFHb2Y2eWhVbGN4UHpRMXRsblhGQWx5UzZhbnh5VmNOYWlpWkF3YVFVcEkrRnlTUDdZeEZuZlRIRVlabk4rK05TUFpGMHJldWZUUGl5VVF2bHRDZ3RDc3o0bUIvUVRqcy9JRjVkYTFmZk5lQVJFT3dqd0wvVHNWek1EQnkxekwzanFVRGlLUHIzVUZxYmp3bW1sSTFlQ1pnaUZ0aitFaW1vaWM2MVptdG1FQXpFYlQyaFBnVTJqUFVpUEFRa2txaEh0bnhMVFBERjYxcktia2p4UFZJa1JyaXl4aDhsd2swTkZlNDBFSjNSeTFMZ0JnVUZMQWtvZFY4OFZvc3kyTHlEWW1xM0lvd3NzVWo1aWRlM0VzOTg4RjREL3FCdTlXbFVKM3Y4KzRkNWYyM1hGTE1lTEpyYU9uL2cvMTVDbzQ5YUdwQkRsVHFOOGtSWnRDQXFZTjRsZnJPbllUOXVaTXE2MG5hSk41OTZBRkRsN0pKeHQ1TDhsSTF2WEVFNWV4WU9wWkp6clBNSzVHaEpua3FyR2xSK0ZzYXdaK3VrNFVHZWNIN0VVb2duK29nK21EZmpjZTFLSnNYTFVqRFRacHhaNG5pUWsyZVJqNzVEaERpc211eld0REdRWXVDN0o1R3drZWZZdHlWWk42L2NEYldqaTNGVG9yMm5tMWtyajNySk9UcUl1OGlnT0dNRUk2bFprcGtwTkxYOThnZmdNL0xKaG8wSW82d3ZDeDdqTkxHSGc4Nkc3UTNTTkFLRU5nL1l3RDJHM3psLy8yeXhmY2gxL3IvVWl1T2NlM2YxODQxMTZsNU05ZldZSHNmNW9iNURYT2IzcHM3aXNOUDBid0thRWk1b0JLOFIvT3ljMzNYK2dVNlBhQk1CT3FZVXRNKzNxRnBZRS9ZY1M3djJNZFB1dFh1UFVtZDBYZWdoQms0dHI1eExVSnhSY280dGFUUjJxaE9rYmsxMU9KM0RmcGxVcEw0Z1RQWnBQbG9sVE9pWVZrUytLd2NWaE9lZTdQeVlmajhLdGJMRzlIK1BIbEY0WE8rK2ZmaytoMUszYW94bTdrdmQ1WTlnb2RocEdJZUNrcnV5cld5eDVLQ2pub1RLRWpPcEN4VFZZNjBCQVZLV290d3JKOUl6VEpLM2sraGZRczcxajgwVmVRODFjeERBVjFkR3JLRU1QRlRRVkUyRnludFY5THJMbmZ1SFFkdHNGdzdWajBvUWRQOXFjd043Y1crdmg2OTVieTNRNU9mRmpyL20vVG1YL1I0ZnhVWCtZc1lDUE9NNTRJOWhQZnkvcitNRmNWZWRJcFFPSGdmVjFJYjIrZGpOK3U0djM2Y3hDOWdSRzdremdjRnhxVnIvZ1d1c0Evdk1UdjVBeDNmUFEzWjdGMS9tZ2I1Ujk3VlNsVVU2dzhXclhsSG52ZWZ6VU5IV2k1eGZpNVJpbzlldWdTZ0ZRK3RJVkRDM0crUGRNNE5oU2xnb2Q2ZFU0a1pXSXpXMnRnNGFlUFp6aDhFa1FPMFNHV3JzZUo1NU00WTY4akJheWRMMkk3QTl3UG5XZE1TU3dOMlhWMW5GQmloZDdBQnQ3QWlMSTVyQnQ1WHFING5WSGN5dGtQMHJic282WHFoallWcktibVB2WWFFNEtvcDVyKzQ0L0NlRkpFM2NxZVJLRW9lanFmdm5PRy9QdjUzWmR1V2tEK1E5cTVKNUFmYXNaSFdWZHZDWmk0b3FRRTlNTUR6Z25MOWtyYm5vN2o5R3ppN29wMFd2b3Z1a24vUE10WVRtZEp1cWVZcFVDK0l5RmhWWGhhcU1aWDVDNW9BQmJZNTFGUWxKKzFNTHZoZS9nOWdqajYyRC9SdW92Zmh3OEZUemRnZkd6c3lsMW5tcTJZUndTTjBKMEtjWVZ1UHRONi9JTitlUnFGZzVtQWJWYmJ2cmJ1cWlVK3AyNnpFL3R6N1FuaGxzTWpOOHc4dHJUeHI5ajZlYVNDZFhQWThDZkVwSkRRWnRQd0l2OGZFdHQzSlRhU0RhL0duc3VWeEN6LzZpOWl5SE51L0lSMURKUlBGT1NYbG5lWUR0QlhFTnZXQzBFR1MwbHdveVMwb3EyQmQvbTdjR3gwM0t2WlFVOTJNbEtCQ0c3TFlzNGJRY282V1lNTFlQUUh0d1g4Z1o1WmQxNDQ3Rk51NHM3Nnp1WEZ0YWU4UEVDbXZ6TTlSRmUyZTlkZ0hWWmFpUTNhU3FwNmk2L3hrSjJkNzQ1a3RLcFYvSUFJOC83OGc2anYvMUVodmQ1VE9sckl5a3JYUW91Y1NWZ0R4ZzRSK0Q1NEQ3U2RaM3lVaHZvUFdwSmxvNjVveU9qcHZsc2tTMnVxa3kzKzdBWDlwdEkyb3lxMzdmTFZHZXdkb0JWTjkxd1VhVEsyLzNRWG81YTVuUUF0SWxlZkRzVWtwMWMwSHdPa0tTT2lqTWlMWmtyaE5heU04SFZacm9MYnhKMWJ4Mzl6LzZMSjJ6OXg3L1BudWRmSnRhRldjNExtVkZQTGpHWS92SGNlZWdneXkxUFBNV2pCdFA2QjFZZElxbDYyd3RydEdtNVZ1MkZKUDVnamJLb1lkWTUyQXoreUg1bGUyM2JHbkVmdE1odklSeisxR05ydS83QlpvaXdXRXp6YVBkYkdtbG1YRTJLYzkrY0tCRDJRcHhlY2JxSkFHeGc3YUg5UGEwM29NQld5V0kyUVp0K2Exb2dtZ0xXOUlkamNCQ3BnNmZSSXRtNDczdmlDK2hmYW9vRVBGZWcrZjJ5ZFdwK016MlFlelllaEVrK2ZGRUtqdnU5cUlzU2hQVFk1UnNCZ2RnNEdCZlEva0RqWkhvQjVmakpKbGFoWithZzBhNUtaSzVoZnRBYkVmdnAxQ3FYL1p6b2ZhUHd0b0xTR3RTV253UFBJdFVYQVhoR29BNGhzTHNMdjc5cjZDbFl4bmF3ZmJBRlVNRk95VFZXcm1QcVdIRHJaNDdTa2xSOUZlSFdqa3BTRmJKbitUc3J5M2RkbTkrcWVNMis5Y2lCZENTOEdtRHMzeGZucldMQTd5VFRSZGxCUzhkN1RyMmJSMVhldVpVdXlrZUoxSEY2WnQxaFdvVXBwdG5sUnNNL1c5NjUxemcyVmJrYXc1K0UzS01NaXBIUGMrN3h3NXFibDJiTEFmcFNBTlQ5clQ3S2xFUUkvQjMwV2taYUdPc0QzWGtKVWQxbWNnUTFiVjNnSnNpbTFuSnVnY3BnQjNLMkNPaEpvN29abEprZ0ZqWkVXamQyVkZYd2MyZ3F3WGZtVFNSa3ZQT0grZ3g2N1FnTFlWdXJNZDgvWHRSQXlmays4bml4K083TVh1MnlUSlJqK1YvYjkxeEZldGloNjU1Sy9lZVdSL2VaNjJlK1FxKy9NQktOYXJkKzBKeEsrNWI2cHlEUWJoS1VpTmdwYUx0cDM1MkYzSTBIVHVBdXVjL2JqdVRwUDh2WlpkbXcvTnoxTVZnU0JtaUIvZ3MzY2JmaDl2dmhxbVBsbzhpYS9tNDQ2ZlBVN3pDVGVVWHBmTEhzby9JbFBRaGhJb2F5RUdYTUFtQ2ZVSzFiT2FyQjBtRm10ZmNwdG5SZnBoS09MTGZNa3JTMTZTNXR3eTB5QnZGUmR0UnBQSmdpOW9RY1FlV2xLR2puZ0RNZC9uaXBiNU1MRWwza2t2bVpQenB5QkZXODk2Nkg1TzFiNjAvUXlydXBOK2dNM1lPa1AxbG5UMEdWckNIYkRkSGFSb0hlUlF6NXovZU4wTnA0K2JHaVZKaTI3elZodXlpc1lrZHdmVFpqdEkrS3h2N0JVYWJDbVNWc2U5K3I2a0hmTUVjemhoV2p5OHJMa085RUxSb3JhazhNNTlnV2RnamFWUFhyV0tZTnBhQm1rSU5Dd1ZkUjc5ck5ZK2tUdm85bFRVQ1lUM3piWDAyRWxudEEzakFhM2dmc2hPK054cXlUbXBLR1J2UWE4YjlDTFZtbmI1RFF4VktxRUJEMUx4QVBSMVQwb2VwQXEwR3Ewb3h1Z2M2dlBmTWVkNTQ5cFJYejdsN2pWeFZmUGhoMFhvMENiRVBvWFBKZ21nRzBtTHJaNWN6STM5NzZQanY3cVVLK1JWUmFtTC9aK1A3aVU1MCtWekp0WWxjMU1UcUo3N3psYU5Kak81c1ovdFZpK1VvcC9LNTZaNkYxczZRSFdYcUtuS09RQ1pLRC9ibFJUMENYZUFWdEFKbi9rSnYvY3NGd0VWOVN1K2c5cTB0KzY0YUsveVFOdVZmM2l0cTd2bjZTK091N3lqNWdlLzJyY2VmY3BRbm9LTzZJZjFsMVNaRFpyZWNLd0RTc1ZWcE53ZnhGa0JTZitnakhEQkZoQTdtNGtOenhuK0lMcjFwaDBLN1h6SHhtazVNTEFPM05ZcDN4VE9zUzRuTng4bW9ZWDIyTzk1WG95U2RxNzE1dHJpc1IzOW5DK2ZNUUdJdjdMM2hTQjVIN3JmT1o0eWh2YXgvUVc2MXdQei9rTVJkL3BSVVdGVGUyUUV0c0M3Y3ZqKzJoV3hWdDNmR3ZnK2lYMzVGKzRsdThoMzhsbjVuTWUvZkphNmtHck5IUDlkWXlWM3QzZ0UydnVFM04yRSt1bkQ1N2prclZpWW8xODVCeFZjM3lxcHh3NmVQWHJ2RG0vZ05ycVI3bjlwUEF5NkhNN20rMlZWbjFrR2RXTzgrRXhVcFJuc3MyN3NINWFkOTJqT0ttcko1SmZrcUZWeWRITTlXamlhVHRyeXdpL2UzZUR2eVJwdEhMSVA2THFxcFlVbHB1NE5lcmFLdHB3NUF3VTFmenJiT3hZNjBEWVJ6SnpvR09VaDA4YmgvclVGbjllQ2R0eUUvMGpBOTBXZDhxL2pYTEJyZGZRSFpSa2F4SE9mRjhNYU5lNkg3b1hhc3g0T3JvcnlId3NSaGVxVVVKb0x3MU1sVDVRQzdoMTc1cG1sdWsvRlVuNG9YZHpSVlVtTG5sODR5eDNqaFdlOW8xdEdHOEFyVVFyaXN2MzgyT0FDV1l0ZUhrY1BVM21VVkw2UEZyMjhqb2JUVWxhNnpwbDRDRlR4U0dOM2JYcTlCTXBSMmU4a3QyUDBUQjRKS0NlVnN3ZXhpOEtHTDlaRHAxVW1XcVRUMXBXZDgrNXRWKzlseVg3MWRscTkvYjdhaHRrdTJSN3V4NnAybitkR08wV0tkUUNVOVN1aE05VVZQelhPdm9BQVgvQi9NdzZMNFJ1RW5FcFJHdjBSRkh5cmxLNmlTMzhQdzdYeDdObWF0TVBjdkkvcnNJWllyckU5Y3ZWVnRINFBUMU9yWU8vSE1BMkszT0RmbjlkajVNdFN6cDVOWS9EZGNjQ3lUWGNMRmQ3RzBaVnRtZjd6ZWNFUHplRS9oV3F2emlGbE1iaUZLN3l2bk5IM2dzMHgrd1JZZS9jVnk3S216aTYrV25haG94RGQxdEx4Z1dCZWwxVVlrblNaNjFJVEtxRSthaFRHNUw0d2ZQWUY3UjJScE5mOXFEdmRYRmJEM3V3RVVPdFdYSGFYYW5jVTZ6UXQ2cDEvTnRMR3NkQit0ZWpxM2piamd3RmN5YlI2bDZhb3V0YWU3WEpWZEdJV3hLTXpNSE9nVVIyZ2Vka3AvTWs5QmFtZVFSZGlOVHM1cUlLRkZ5UVpWUmR4d3N4T1RCc3hkVGVYekxjUTk1S01jcVpyY3V2M2pZN0pzT2VWSERSWTdOVUdsSjVoaFBkYjVCMmpqNUY0MFBYUjVJSVZIaUI4THdVVjFaSlFVUTAxVlV4cGQyNXlIT2U3MjZ6MHRJTkJLUWNzR3o1MHhsTHlVS2tJUzE1VFUzQnRyYzUycnlwOHFJb0hvRURyZ0JlWXF2am1XdlV1c2MzT0F1MHJURHE1U3RWRnMraTQ0a054a0luTnJzdFVibmNScUZ3ZzR4cEE0YzZ5M1kxQVZiQmF3NjdFc0dNL3pyNWdTRzdxWnRqdHdYTXVJSENNaWJ3TmNvblN0eTBqejU1R2ptMXdqalhidWJUakxKRHdxTU9UQ3lVTXpVNERGVHplZlRKNGJFYTZmQ24zZUw2Nkt3eFBRV3B1akxFSklRVERqcEV6TU1GVWJZOTVWSFN0NFB3QjNpdHh1MW9lRUI1N2gxeFZuUVhuM2MvUlpHbnZXRHJ5bFhZSDg4NS9lZ2xxdXYvNVVCZjAxdDZ5MUlETU02RmpNUlEyNTJ3M2ZXWnRpdk5FM2JCUjE3NlFEbXRGOTRuK3ptM0h6dTRTTURkOVd4WVBDK2dhanZVaEZOOE9KUHp2VHBPZGthc2lKRjdwejhVNTBoS3hHUE5KbCtQNUsyZjhmTjBvTTJPQlhaWUtRbGJmRS9NWXJuZlAzWHRRZGUxY1BvbFBOa2xOUGZmdEYwazFtR3FRaW9mYmN1Qm1yblhabEFWNk4yVEFUUkh5VldQdTJNYnVKWkVxMDNkQndoeGRhMXZ2L25KckhVM0YzenFNMmR2eExLSUxtUzdiVDhJZDMrL1FuYU9PZTZLV2dzbzkyNDFEMVh5Y0w3cTZucFR5K1VlNUoveHNhbk16WlltTW44WVRXa3hrQ2kxKzNVVVR3ZVFja3A0NE9ZSWkzbG9ubG02MjFlbWticktUZGExc2hqWkpGOXRCVVIxaXN4bjUyM2swZlhWNjFxTkhyN1B1SktvNmpuZnA5NW5jczE1ajkrU1B6WU83NU9GKzZUcnZoWnlYWFZ6VXdvWTVSNzZGemROQzlrYW40bTY5WjI5Q2xUOVBaSW5lZFZJY3F0RTNUUlk1MzVadTdnWHBCdDlqTi9TOEswak5yV2ZQdUdDNzJXc3FtZXVTZHRHWkROdzRTUENkcjBFNHBPOTV0M1JtKzg1a0lBQmpQUXRUaFhPWE02bFBoaWhGYktGWDE4Nml2YmF1YmF3bkFNc1c0ZTlWZC9qTk4yMXM1S0ZsL29JTUYzZXYyWFhYVk4xNFZjWkdic2xRallyVm9zOTdoTUxwMXg1NVVobS9vTm14cWdvMUZMb2F1bDk1RmwvcmZ0VXJuMlBqZ0dYVHRmaHpPRVpQbnExaFc3bXJTOUs5OHNUdURRTTdPVWZZQlF2dzNZVFBtVktjSlRJM3JBdlljZGZMTHFzN3Jldk0zNWExVG5yMGM1QWlBZHZiYys2cFU0K3c1NEdRR1ZJSVBjZkh3V05ubDZZRDFvdDk3KytEWTNXN2xzSHE3WkQ4VElLK3Vta2FWeXhheWhGNnJRL3llZE00SUwxa3lUTnV0bFcvcTgxbm1TdXB0ZVdVKzlxMGlRZW91bWZ6QWlYZXEvWCswbmpGY3kyZVVlRWp6K1NDSmhoSFpoeXprMi9waEhtbUZsT0dsdnZZdVRvRlNWZUwwYnJEL3J6NFFCdlMzdTkwY3JiZVAyOFF0dkRhYkMxTDZwUG8zOVRxZlhpZGloYnU5UmhyNXpyUXdFSzl2VDNFaE1mVGI1UDhlMUtiVng5KzZlYStGWFczMGhYYWpzdGR1WWpkdXQydXU2eEJLbWdhaTNZMTJPRlp1d3VwMlVZSW5LTmdheDdoWXM5cDNTLzliZGtHaHVDRmtRTnRRTkhWRnlESHRORlVVbTg1aVZvMTczVkdDbElmTkhQczBjMmdTYk9lcGtVdEorUDkrUTVjNWNGMkhqbUNBdmhhV250YzRKMExBNVMwb0MxYW83OGJpSm4zNG1qeDJqTngzM3Jyd2JHZStZdXFWV0VydUZLZHdXL2ErTXkwbWdPS04yak53K1lXQ2t4ZGlkMGRTOWZKUm5reW5zUVhtNHQvTEhtZ2xDU3RBcE5STWw4YVQ2L2M4Q2RnMldUOHU2b1ZQRXZiT0NFVWdhUWx2S3pSV3NIcUluaXZGUkRnb3AvcU10dVZ2OURKZi9Pay9WYlJDbkdEMTRVeDV1dDlGeXE4b0NGVWVmaXVsbEFRckNKeDBYWDlndGZIOVp3c3RFSWo3eWh3ZGRYNnE4MUFYMmViTG1GSzE2YUlvUlp0OFdpc3ZKRVBHRlh4MGw0SHRVRUZXYldtWW95b1pyQkhBazcvZXNEcm8ydFFYcklJNnZVZmUzOUgvdDQwRU1hbGt6Ung3YUl0cXdHeGNNYUk2V3BQUmZzUkZERm5vMlprMWU3bzF0ajF0a09tenVMNTFqeTZhaEVFbFpMWjJrQitPbTIzckx3UlRQT0ZDMzUreXppZExFaTd5T25qVTJmN3liSTFhcDlEVS9VSFdLNXNDYkZzUEF0emRNc3BwWmlLKzl1MGRnWkg2Rm1kTTk5dnREczkzdmo5dTA1cDdid090SHByOGxUY3VHWVZrS3JmZ2NiSlZ3dHN5L0I2NC9sblh6Q1dKZlZxbjZGZkJZNkpIS3RvN2VXc2ZZWDFhR004eVNnSlZYSHZGaGc3eUVlZnE5YXh2N291cmVBekk4ZldKWjBMTVhLRWZhZnhIQXBLRmo0QnF4djB4WEVSSHEvN0NMWGcxMTAwZXpTdlBlL3I3MTNEWUZEdm9oWHU1cXpwWjl6Q2V0RlM5b0VheCt3ZHp6QkhEWmRGdjVUM21MNGI5enNrRStwMVpQUWNTanZYdWh3bTI5bHVNcWlDSFJPN0NueDdnb2tDZWJRRzIybHNIaW1EM3Q2WHBUZlhNcy9RM2wwOU0zM2g5Q3ZMRk41a0x5TXNoZlgyZmZZN05TUGRUa3E0dXZ3ZXZJWDdYbHA0WStmYXdIVU5OSThNNy9BZVQ4UlgwWnU3cVByc2g4SkROT2YxSnlqbUZMNFhoYU1hWHFDU2ZzOHVtdFZKSjJpMlJIdTYrNGxFaVkwdWV3cUVLSDRQV1RIdHlVQXJ1ZDdncmdLN1JJeHl3dC9iTUU3RnFQRzNZV0dJUGk0M3hyVUxjQjJvRno1SWxUMzBlY1lYck16d2VNczZrQkE1Z3JnaEdUcGRDcUcvcDdoeENiaUJEOVdZNlZlcVJkb0dQbHNVbjJrRVNISDBVNklBeUhld2R6b2s5TzBKWkVrU1Z6V0pvSmROZnFhMHlBb1VlZTE1eFhkRHlKaEFRV1JpME05b0ZnWC85Z1NKNEVkOTdhc0lDQlR3OTE0NVBMNG9ud3VYckFCMitJS2IrdGhBdEdjb0dNeEFPZEw1L25CVGQrOVpRN1FVektJaFlRS0hZU3RoNVQ3d0Ivb0c1b1NxLzhmUERGSXp4WmVVTnpaT25tQWV5WGQwNUVLVU1GNzZ3Z0g1Q1RZVUFTeU1MNDAzMTBLSWZLLzhiT0xhbStTR2dzRC9qMVpqQS9sYk11NCtPcnJRbm5HK3dDOHFZQUhwNGVvUitidlphMTBmUy92UTFnbndjZ0ZBOGlPUVMxZ2ljVmk3ZXFYVFM5MkRZclBoMVpQRkN0U3c0TTlsZGxJOUlOY2VQVmNaU0dsYkVHRUJzRHlkbllMVVBBWDVjTzBMb0dpdmppQkM3MnNXWU9JeWpnVytiQXU1THBMbHhmL2p0WnpJMGhVYkVhRjFpUXZqRGZwQTIxcWtrd0pnU3FOSnM4MWo0QzJHdGNTL0p3WndZYmhXYzJXeUo2WFJDcTBLc0NGbHpXa2tyOG9nQkZqK1U1SkpnYjZ0ekc4Y0lVYStWVGVBc05MME44cDhZVHJYcFREYnVSWWY0L21GdEJlNEw1Qmk1b2tzUFV5c1d1Ym9FRUNST1BRQVBvVFc4TTFQeFlHZjhLbG5tWHQzUEsyaWpML0VsUnl1THIyOUVHN3BLeFo0UjNzQk16MzZiem1DRklCRVNTK0M3a0lSL0w0bkdnbHJnaWpIRXI1TWFDQnBxSHJRMUdVNGR1MTVwTUU0eFRNNElmbHdGNnI4bmcxQ2RCVWdOb25GMm9FRzBNZk1wYzhVQWFvTmdxenVnQWNLRmpVZzRkV3p3dVBDZXNDR0tlaXloVFhIRGw0SmxxRVpuK1M1NTNlaFlDYWxIaHdERVZUcTJPYSs2QzlRQkFMdzk3Ums4OEU1WVFlTE5IVU41WXIwaFdUbGl3S2VZYUdiZFpjV3AwTFJ3d1lkSjlzUU9adlozc05HajZ5OVd4U2dxNXM5bFljalBnUFlNTVl5MFNpQU9kYnZvcTRnb1huUjVHSG15aU1nYlhHc002d2Y2YkUvNUxCRHdYTDFFMUthOGk0OEI2bjRzRnBvV1VkaExnT2kxOXRqNGZmSVZiaHZOT2lUdVhKSmVFTklTNEM4d2hnR0tsN2J5OGtSbEpJSUR0L0p3VmcvcmNZYldqQS9QSVd5ZEExdENjQ0dyZ1VFQU5tdkZtQ0Jqb2N6eEo1WEtMb3FpaERoZThRK21iZHNrR3BQOVBMN0hjUjd2cTV3TzF1NURKNEhGMy9GODRFOUR0NnNBUjgrTC9ENFk4N25aeHlnQVBKeWZGbVR4SUNNb1NqR0d1MG9RZDJNTkRrYkpjK1BZdmE4aUF2QTdYZW1vUEk3QkhjVnlTYnZNOTVjZTVOcGNrd2NpdnA4TzRybG1VS3A5cnl2Vm01dTdNV3cwRmRIM1o0U1JBU1F6c0F6L3lBOU5xUXNCT0tqMFdiQm1XNVJ0RjNjaGFYZGhJb2UwbENzSFd0SytmOUZZUVgwenNmN3FTV2pqVWYzOW9ZTTlCV3IzUW9xdmxiRUU3UzUzenZPQnA3SGUwUjVmMWN2aVh2RzhoN2dzMlVMbVgya0xLQWYxcjVnQUcwNHpJUG9TeFFNakNzUXpSRmJsN0duUVNmWGJOMkpMSjBLbXpRb2JWSkNSZDYyT2M5RW4ySzVGZzRJTzFUdmtnWCtXdU85RDZ3REk4TkE5Q1dDL3BxbVZOZVRCcENWYmYxT1UwUDdFM3R4M0VQeStyZkt6T0QyT3R6VE5MRzNtVjdMdHViN3lJdFlIM0JQVUd4eFRVWmJjc2VYaEhxZ1U1d0YrTFc1UHBoR1pWSGpkdG83bjRxUXNpektLQUtYMTFwdkhoS2N4K3RaRXVuZ2VUWElCR3AvSnlEK1h1SWJGZ0QvZnQ4bmRsejArU3dBdlQ0V0p0SFZWU3p5YWFURnl3K0F0QTNVbDVDNWwrRDVBM0pVRlpneVpHYUFLc2tsUGlqc1AwQlRGcTAyekN4SXBKMWp6M2F1M1M4dlREUFRKakZiRmVlQVBqNW5acytJelZMYncwL2RoM3ZJbzhHdnBMMTVPb0h2ZmFUUnRUWWNkNDJ2QVh5ZlZIY2g4WTlKbnlNUjNqTXdFdy9icGVOU2gvMXhBOEMrYjh3bkxoQ3R4RmUrUzg1L0tWRjVsL3ltMVcreHZlMm1hRHZaUXJIS04renpFRnVuUW1yTjVOR20rRjZ4SjRHcWJBRjlPVFlPL3VNTysxZ0VDVWFUanZUdmZjbTEzQmYwVXppZUhzTnh6TDBrbzhTMFp3aUtQQVh6R0Q3dW9tZDBPUm9xdWpxa3ZlRTNUUllEUDlGNjdDQld6a3FDaGIrK1Rrd1FOaEN3M3cwK1ZCSDR2UXQ5WGR5TnRGaXJpRjJ3Q0J0STdFeGs0cGU4SktPSEtiNi9WQ1hIZC9vUy8rNXhGNUVrZm84ZHFBNVJPTWIyK2dIYWJIYTN6U2kvVTZEZ1AzZDlWSEd6YksvUkFYeU1wMHZzcE9ZZUV0T0NjZzdrNFZ0bzZTaEloNGdVbDZMVHBJN0cyYmgyVE9XTW9OUE5NVHBUblZrbS8rMUdFcnRjVy9CTHVHOGx3V0VEYk9HcjZPQkJ2MGpzY3o4Y2dHakdOamlDb0pvKzE1RlFCRTNlajJiKzVUbmk4OTRmd3h4TDEvcitHU2hRTDZlVnhlTXorZGYzTG1sWEZ0eUhyc2JQWnFzL0tvS3VsMlIwNlRrcnpUVjYvaGlpbTg2bm84cWl1UTRrR2R0K3owZlBLMDNHZDhadjI4blJHZ0hTcGtrNDJFanlOaEN6RHcwZEdYVit2eXZKNTBBQzczQU5MZTVVNkdlYVZDMEtUQ3U5TFJzMGR0ZUxNUDZ1aldjNzUxWGpaOXNaNzhQL0s3dy9NTkFOQU1DMTVlcytOYzl4OUZ4THFzc0dCLzBaMDZKNEZtekhEa1MyK1dBMms2SzlwQy9NdXRDa1ovTjVWRDl4UUxRM3FKRnRXUlZwVmd3MjdMTXFIanliTFFKdEoyaWhUMlZyZk0yNWJiSUdNbG5vR0d1YnRNQnlVODhhWmlGcFhWV2RsZXB6WWxlVS9SY2J5Zk1lZ01HTlNnY0crVXJQV2cxY2dPOWxhc3NVTXNHTWw5aTd0TUtoamJqRjl1L0JJWGFNUHhtWTF5Q2hqU05rTWZHc2h4UDh2c2dKTE00MXBEcjhyU0Evem9kRGZHWW82VGZFQktIcUFrQnprQWdla3VMUmVSUmlPMHlkWTNzRVFjekhuZ1BKcE1QbU1idXFSTm9FTnEyNDVGSUFza0d1WTY3STM3cDkxUTRIYlV6alVVcGhyekkyWXJtdUQ5RlB1L1hjVzRqbWo2TmpleW84UHFlUzRPWllTYUgzOWZhN1NSSDd1U2F2aFIwMGUxM3lzKzF0dEM4aHNUWko2enBoeURrV09ycTJQcWYyRlQ5N1hUNDBVYjZBTGlmNXp1c1NmcjlzQTIwSThISHMycEQvT2hkSTlZSmNlNVdJdVdzcEc0S1VKdU10eHRLQktzWStaK1lMUUZwMzhsTUQzNThkb0Fvajh5M3pGTnEzdnRmd0s4bjVad3JRNjdMTVZuQzBLdU9TM3NxNEZqaVpXVnM4Tmo1SUViZGFGQVJrYktYSEtPcEhmWmZFclhYQXJUVzhlaXBLdzI1RWVCNWFReW5nelN1QTV4NmZ6dFBIcDdMYWp1b3I2amRPSTJMcndYZjMybmgyMHA1cTlnYUFOU0YzQlg0MFNsY0wrbnh1ZVBLUmZ2SUg4dzhoMXNOVTNJY1dqMTVKUlVOM3BRRlQvVURqMysxS2phWWVoSGFMdE1WYmtSKzl0YTRmcXNwZ0sxNW1jVWVsQ2tPZ0FYLy93RmlhNjlSWGhWRlZseFYyUy9zdUtmM2dqdlBaYjN1VWR4azBnSnBXdm9GNmlWY1dBTTVwRzFQc093dzVyTDhtcVpHUkpneTBJZEY1MTFNcFJDb21HNzQwYlpnU2ZTc3JEK2o5MVYxTlV6Mm41bHZMcEkwZmxvY2FJYytBNUdvbmFjejUxcVVUSUVaaUZPYndKYW43MjlqWHBOVnp0Yzg3UUlvZnFFaGo5KzZwY2QvY1YzblJBbUEyOHBydkU0SEVoMFAydGpzZVZwOVEwdysza0tKanpZczY2WTg2TlJmY0VBc0NMUjZlSFZ0SC90Wll1Slo3N2FDU0JzOS9TU0RKTEFLQWJZRlYrMDZnS2puMkVwYXBtVUtVZVdDdVBlelo1SkpmcnVwVEtKbFBwajAzTi91bUJ3aTFuK1pzUGwvT2xKOG05ejVWV2hlOXc4RGtLRGZCRFd1ODA2dmRZb3NrRkpUaEpMMG5ZaEV2VFlXdVpYL1dDdmdHL0pKdjRhOUI2VFdJdUE1UG9Vb3QrR3Y1ZXdMRnJHVnlhM3RkLzEzZTVFaVFZc2o2WTh0dk8yMWE3eXdjOHNaK0YvT0RNcUJqMWJxa1pwVVQrUDJZRnlFNk1tWWoxYUFSaUNldW1sM2ViQkVaaGpaVmJvb2VpdktXUmtTRWFMWHhnYU5RWXFqWlc5TGZzSllpWGp0QW1OenAwVFpvK21oSlFGdlRGQnB4TlRDR2dZcGwzbnh3Q01ybjE5NWRXVmtFS1ZVZzdoNTMwWFE4RXl2dWhCbUhMVVhmcGkyRjFFc2M0TEdPemJPdmlySExSSThvRmRiUnBYdk96cE8xVnF1c1RHVTF2anhLdjRnNlNyYlIyMnIvR2EwNlMwaDUzcDMxY2F6THZxZHM3VDRkVWRCWUZXdU5uLy9oTWppc0E2VzlaeHRUZ2o3UklqYVRWQ0poeGtTUDAyakQyaHViUnk4ZjdVSVZXNEZLdmxxTWRyNXFIalhaaUgzMW5HbVBUeVdsRzRrS2JxTHVFcm1xTk8xNXNjbm83MWswRmkwemdmZW1ucTFmUTdrb3J6R3YzYTBiNHpqSXl4S2NJNVR2eVBWMUlvZ0ZrdVh0NFJzb29xSnNwQ1AzQlpHRGtnNzgzK1VlR2NWL2Q3WFY2Q2tOckgrdmpxQzRYWTcybkdqbGZreFNhTWVZTVhkR0o4OUJLWXM4dEdGNnJNa0QyMEprQzlaNm9zbmt2ME5TQ2xTczVkMDB4TzliR3VsdW14eDJiOGsyNmdYNU1SVUlCZnNnQUhXNmpsT3pXMUkzS3hrZWJqT3AzM2oyMmgvb3lLZVZtZlVFSERiMmVJU04zdENlTFVMci9lUytyNXEwcTFpRC9ZdGVYL2VBRWt0S2tISHIybVBtV3pCRjZtQU9GSUZwTnNsQUs5T09Sb3IyZUUwTndjUWlYVEpoUXJjTFFkbGowUWlvb2ExaFIzUnM1SjdGTllLc1dvTTl2UktINXZxeUFKbzVOZkJmTGVYOHp0cHRISHUyYzFJeER0TDVwNjBmRGNKdWcxUkpIV3NZMjRJUkIwS2MrSUtTNC9GcDY2ZUVUZTRSVlpCZFNaS01Kdlphd003YTJwOWNWYmw2cW41eWJIMURmMHVxVVNDeFYzZnNaeDg2TXJ0czllWWRkbSsvZXdqOWp2KzZ6N3hnOVo5aTZ2UFZDN09XZFZaZmYwdFlFKytrdXZvNys5VXpMR2NaZEJNandiSStTZ3hTNWJvazRKcVN0dVF6d0dMMVB1ZDNkMzJ1amYvdjZybk9BRXk2RXZVM2dIbTdlbVZrQXd6Q2RyZXFuVjFnZWF5dVlDMlhWSCtnUmI1cXhxNXE1cHBLRW1BQXJwS2x6S2NkalpoeGxnVXpMTGlobzFyNVB3cDIrUWhvcXljSWlQWFdCdGd3SVVHS1RqNGlMa2RGZGZTM2R4NnZNd1grb3gzVm1MWCtYQWJFd3ZSam1HYXg2UXlBeFVnalROTU5nQld3emRMOTBnNmc3d2J6QTd2L1B4YnpYVVhyWkw0dW41UkhZN0hwWVdWdnMxZFNsbUlwWUdqWFhMekdKb3A5NnlJRld6MWV3UjB5Ty9ucExBNUw1dDVhRVFJd3dOWkFiWGkveDNybVlIUDJNVHEvUEVLeFVlNExPaFFIQWR2dDRuT1piWm16bWhRZGVhZ09TQ2pMYThJbUtEcCtFOU4xS05tSktRZ0UvNTR5M200KzROb1Y5K2RmdkRDZnU2THQvZlFXMlQ5MmNYNnlNdXN3cFBvUUFXdGY0TSsrTU1SR0RsWUVlQnlSbGt0WGVtZ2laN3NwV242U1oxTEVlVENXOWl2YTNtZEowR1A0OHdNMnltdUt5SjdpUzJQakM3UHJaS0FqTnpWejF4cXUzUVhNNStEUjFoeEJQank0c29SV1kvd2VoQzhkUW5VeHhvSUdiWGxnL1dxSXhKNE1PRzJORG9aL1JaL2UvLzNpTWpOZ3p1RG5OWC83YVNqak9XU2cwTkU5MzAxbC9IejdZdjQ4NDRPZzVtOGFPbis1WlNZN3J6dGJPakhHcmdZMDdCVHgvSmtLSFZCSWMvaDd1NjNRM05aem9Ed25XWm0xWTFlMDhIMHRCWG9yd21TajFxS2hVYVZFMEZCbFRHT21MMiszUUlFWTZOeTZaRmd2TlN1YVNOVlN1OFVGdE9rQ3VvdHpoUDk3cVNwNUlDd3pFcU1nOGRZaXZscGtGbi9hUE9pWU1qN0JvYm4yeUVXNldodHJqZTkya3FJelhuOXNpTnlzTmlrcG9ocnp0Z21pOUU1NmViSjJmVzByYk9EVWJiVVF1Tm02NDkzM2E0ZUpCZFY3aHlxR3lKZElvUjkyMWZxeFp4MXVaNTArOEg1SGVCTHJhSVVuL00vUkdlZ2N4QWs3NXQrazJmOVBHeng5bkpRZmJIdFJadU94b2ZGY3RBRWJHeWhJaDNHdzNVUWFkUmFobXBwcDJmWlRsbGg1YWJiSEVDR0kwbXExOExHMkJMVTJCTFExUVlHTTBKTFJ3L1F4dWhUUDZFWWFsUGR4Vnp6enFNbDY0enQ2WFQ5MnQwdGtFQXhheDI4K3UwMEIvdGZQM1Z2NmR4dHdOWGppSlE1Vjl4U2szTEVvRWZnTEJsNmxNRGF6T0ZDVnhBUGlaSVFWaDdSOHFveS9JQjlxamowbEcyb051V0JySGdxRHo3RXVaMDk5dWt6NDZtOWRRZnpuc3M5dHJSU1hSaTZVMkI5TE8rY1YrdEI2RlM5SWYrODFUZGFTNThVd2c3UjZzK3cxWFVZVHhzdWNrTjdVMk92WU96YjBqYTZOc2VnelN5QUZ0WFdLL2JHT0hNc1lhaERZbDJKTlllYkpsRGU5NUtTRXBtdVBmbGlFQVB0WCs4UHFLb0xJSnhDbTFqMnJrd3Q4V0RwUUptQmxRVXAzS3dYUlFWUmY4RlpWQlBYRjRSOUl5TWxyZEJuVmhkbmRXNDRQMG5PUktPS0Q5REozYlAzcUxqWkY0aVB4TENEYXpNTHhCa3AyQWFxa0ltN1Y3V1Rjd3dsVHlVZC9ZcGxBQkZNeDkrZnZRNm4vRWpkTUFhZW1aTHErWmVhdVlQNElVek1QQjNwR2VMQWdDbDYvbUl2eGxmMlR6OVc1cmNPNjhodVhheW5QV041ZEZjV1R0Q2laZXlmSnRKV2d0MkZILy9hRGF4bVo4OEUrdGF6Yys1YTU4YXluT3hJMmZkNXl0bnM3ZU9qMy9lcnRsQVNmZ1FjaGZNYWc5Mk5mYWJWLzd3ck9uajJ6L0Y1bmUxKzRLMVZsVC9LLzdlVjZmajlKa0gzc0RxTHJzYjhqYTlYVHcvd21QVVYzcjdQK2U4TzFuKzdwV1hhN2g4NEhNMmoxWHIyOTR6eUUyT0VpdEFGSjBiT1g4ajgySTduc1dQZWFxaU5IVVBoQVdGS0tndW9kdExjeGRrNzNCY2RseVNjSVBlNzR6TC9SMzZ0S3J2YXROVDI3eTNlRE1hd1R6Z3JVYmRxYlQ5TjVUQVNUNVEwbG5HT3hyMTR5UHcwaXg2cXRkVm5XR09RUzBEZE41SXJIRGh6MUVwaWhiSHdMa1ZMd1JCcTRscjd6QmZFdHlCK2l1VFVjRmtFZFNqR0YzM2NLQjlNaXFJUC9BZHFPTUZYMmhBckVPTWxKMTE0OS9OVUFTSDM4OS9ZVll2citmV0lVdXo0V051aWhGbGtzN2VCWXhzR3pIdjU2cG9XZHc1MlpsbCtJZUlPUkg2VGkzbGZOUExqeWpJNGhnWk1pMERXeFNOYm1yaDdaTjN0SDE4NWowUmYwQTMwVEdWdDZETkJJMHZmenl0VkowVzE4VHNUdFJDamZjVnlCSHRZK001UE5yQmRmdnZPOVlDdGpUMVhqTEV0TW0rVU8zWmw0dWxiVTZhclpsTmhteXoxclZqaVBaK3ljQmFtWWdFMEJHWUtuR3hmejdPUmpmWlFTR3AwMmVPU0I5SzVqdnNQZUUvZjN1NnZMb2tNRGFXWHZ4QzNOZENTbDA1emR6OTFYL3RjZE4va2RuVHovMXE1MXpYenViVTFYRmYwRlp6WW5QanF3WVYwQ2hXUysyMlNINVBzSUpkamZuRm1RTlNVa0hMSmQ2QVRYMWhOQzJrSEpRY1lodExEcEk1WFFFcjJ2K1AvSTRoTzZTVWlNUG5JUkZLWkFEUEorUnozYkJhSy9qdWRUSXNRbEJhcjN6d0UwZnBHU0tGcExORysxM3ZWMVkxOUZHd2l4cDJGNUV4ZGcrYkt6K1BaMnA3K1dMTnhEL2xITjZ6TlNGYjk0VTlmbDkrL0NSTEJuL2hOeXp5ejVKL1AzUG8rWU8wekFtcHVkZkJYU1J3WHJleU85VlJSZG1BK2hhaDRwbVdUa0R2VFkzODZQLzVpZXlma2FnYVNjS2xzWDJqSVIrUUM4RGIzZGFqTEJzUHBXUlc3WW84ZnlHRS9yNlVkYUxNVHE1bVowVEtqZWkvZkF6K3ZXekVzeVNxRHdacUg5azVnZlZqWU9yaDF6VUx5RjkvY2ZrdmVKVlpPblQ3QlUyVFA4ZnZkSjJJdGtHa0ZhczJUN0p4NkhaejFFV0NjSGtFSXV4cno4WEJ6UXh6Qm50ZjJqN01SSDZsbmNKTHE1SmJ0OTkxSHROekpUakd0Unp3L2ZHLzBFVjYwNzZ3NGlMbloreDNya1dPeTdtN3ZIbFl0NGJiaXd5eDRZdkhPSDJ0STU0RzhRZ0pWUkFUMTNiVGVqSkdZZGRrZUlHZ1EvelB6L2RxeFZ2K3pjVDl3RFpUZmxuajNlY1Mvak02ajJ5UHB0dmM3WWRQK1FYdmdiU1B4cWQvOWZJbWJiSnhycXMrdG9NZnY0ZzNaYnpwYzJZSWROQ2pDSHNtTXpMWDUwaERqODhQZ0VVd0I5MUtGTGlyUFRlMVlGOFJTQWJYZW5qU3VRRE5rLzg2N3E3OFJQZzNWc3lVRXZ5ZUhZUEdNNWNzMS9vRHQyOC96OGsxak51cDMrbHlFOXpUTjRKNDU0Q1ZGbVFjUitLOWpPUVNLbG5uWFpCM21CSTBaWGh0aVVJY0lOa1pQR0oxL1lSeTNmcWlOS1dkc3pTbWp4RVYwZkNtYmlxZUxKZTIvZmVnaU9YTFdBcnczTEZuTzM3NldhSDJrWE9tVGVuR3YwRWQzNEx2RmFlUTk4WUczZWc2YXhyYk5ieEZKM0VTSTF6dzJGSTNTUXJwZTZ0aXAxeE4rZGY5TWU1OXkwTEdpWE9NZld0NjV0VUpJTTluZEZXVllGTjNsWmMxSFJ2YWtnVUs5alh5R0t5ZG8wMXgrMU8rQnpJcSsvamhVZUphWDg0czllNTl3MC8xejhNQ3RuOTBjTWE5bWh2NGdoL3Y5KyszcnkwSEcxLy9ybi8vN3FoZUgvejk2Zk5xZU9aR3ZEOEYrNVkzOTh1MDRYRW1hWHFZajNnNFdSa0F6WUNORDB4Qk4zYUdBalFVcFFsaGpFaWY3dlQrVEtUQTFNa214WFYvVTVPem9xMmh2UWxNcGN1WVpyWGRjbUVrRHZIdjd0K2d0My9iWjRkeGRSOHUzM3ppL2tnNm5yTDd3ZFduejcvVnZyLzNUK3ovOFAvKy9iTDk5QysvaThPVVJKQURuSWRpdjg5c3UzN1NaT2x1K0xXQTd0SmY3VTI3anJ4ZnMvZzgydktIRGU3ZmYwVi9hTDM3bkgvN0xSTm9nVzMzNzU5cjdZYnVJZzJieW4zMzcvQnYrT043dDNsOXdrQ3NJZ2diL0NSVWgrd2t2QnQzL2huLzJ4VzhUa08zZTd3MS9BWFdTLzQvakhVZkR0WC9EVE9BbmN5OXNpbjlQLys3MzFUKzd4bnh6Y1FMS0lrbUFUd1pONTMzNzVGaGNIb1owTlFyeHczeGZKbU9SaFQvYml2eHc2bXYvNjVadjk0MGNRQlVuNjdmZi94di9hQnZnK3ZYYzdpS1lMZHhONThiZmZXNzk4VzBTMmd4YmV0OStUOTkzaWwyK0xZL0p1UDcwdjQyKy8vei8vTC8xblA5cVRmNkVOL3B6OGtKU3lwNlJ5eXo1OFgyeFI0TnJ4dDkrNTZsRnN0MXFqRytQWUtZL2o5d2M2akxSUS9CUkZtOFRHNHhPVGg0dVR6VHNNN1g5L2M1RWR4M1JBOEFBRkovd1hSOTVZOHI2TGs0WDM5cjQ1Qmd0NFJCZ1pNdnU4VFdnSEVUbU1kaXpMYitTZld6dU9ENXQzYnhqOFdOQUpCNE1meDhFbU92c3dXRWJ5MldjSmlxZndvdkEvLy9YTE4vS1M2TjBHWWVGdTg3ZU1mK2ZhaVkwMlMveERaeGVnQk44ZEdlaHNaUEZyMlcwOU8xbklVYko0Mzl1SUhWdlEraVJYd28vK0xzZnhidkZPcnJZSTdRQ3hSMEUvZW5peFpSZFl2Ty9oZDM2U2JPUGZmLzNWZHNQRmYrMWIvRC90YmZCUHRFamlSZVMrcDl2a241djM1YTllOEw1d1lmMndJM3RQN0Q0MjRkWk95Rlc4eFpFcyt6Q0krdm5GM1UwVXdlSDVJQlUrcEEvcHZpL3NaTkZUbjdNWm1NM2NIemFLRjc5OEMranFXdm91ckMxdmNReThMZjYvMy9mOFB4ODZkR1ZWTE8zTzkxdVRraXRQeWpaUEorWDUyejFiUWo4V2lldmpHWmZDcWQ0WEhsN2FkdkdnWDc1Rkcvb0xlSi92N0NYNm16aDVRb0VkczFlTjM0YTYyU1V3MWUzelpYQStJbHY3ZlJFbDZ1SUhtK3BzaUw3UlA5OTJDSkhib09lbjgvN3EyYzlXbHJzSm5TQXFYTzM4NnVmakVoU21YdDZwakM5MWZpU3luUVdDcS80TEQ0MjNtQzRRekFWeUk5R0d6bXg2YjkrOEJiSlROcEVMQmhGZmRiTmRSTEVmL0VpeXM3T1dGWGhJaE1aWjAyZjJDM3NiVEdFVzl5TnZ1d21pNUhMTzFiQ1d1VEhrcStjZDEybC9yMmtOMmE3eXIxKytNZkFtblZsMmtsbmljT0VGTmp5aDZ5N2llTFR4OElDb0M5dlQzNE5rOFJxNWVPTTdmNldsVXpEVDJTSzJNOTR1WFBwS3RodnZ3Z1RqL1VEY3ZCL3M5OEw4bzV2dEh3amZDVE9pYkZMODk3ZjFBajhQK3h3dmcveTl4V3hud1RlV3I0anRlN0I1RDVLMFY3N3o3WHV3eCtiaGlXM2d5eUJPM3RQaUVtTWdJeGlVYllDSDRqVkNhWGF6bWJITlJ5S2JHcmRNenQzM0grVkh3OWFjM1VEVHFTRTFteGUvZk52RmkvNHhpQk5ZWG5Dci8ySWJVMlovZXloWVJHelp3eWZxQnRIUnRIZGVzSWpjczM4OXhlU1lmTVR3NWhXTDc1dVFEaG9LMUFYWkN1YnZRZmJaSWtwa2o3NlhEVnIwOEZGc3U5dHNtV1ZqVzd2cmJuYlpmZTNpeFRzZXhzSXgrMkJ4V0x6bjkzcFlPT3kyWUlKa0plaHJodVhyMWlzdk5WNnN5UVpodzBPV0RMNGdlQ1A0eVBjZFdoUS9XM2pxWnNNZUtKLzcyRHNJb1p3T0laSzhkcW0ybEx6YUxHVmcvbm42UGt5N2Y3aDhkemMweGl0YjBoSnoydG03b2J1M0JvcHZSWk5rOU96dXMrTlNPU1lhYWNCWUU3eUN4aHBKTWNnQmlMOEdwcTZ1aWZaWXgzZEVJWVdRS2xLM2xqRUtYZ01oTkFIOFJYN3JEZ2hhbllDdDVlL3lJS2JsSm9WeVlzSm5BZWhnNGI5N3lnbGErRU0zR09MakpiRUY3Q2NCZkxkNEVSTi9hR3lGb2JZNURHZkkwL2wrc2xqM0UzMzFsTHhPT3o5ZWcrN1RVR3Y5OFRKN1hNdFJLNmJoWkVDNDlyU0pweDlqbGthZzkxTzh0azg2SWVRWTN4OEJYTisrdng5R2ZuN295bGx0bG90VUlUcERlUHdqcG5rRDV6c0FkN09oN09BNzlMQ2hndGUvdmdhUGU1MTcyTCtsNHlkWmJMMFBUNC9idDNRUy9KZ2VzckZpUU9iWFFQaXQrRzdjdGdxVUVuSndBRjA3RDhEUkQvQ2RFZmpBMHVTZUh2RWNjSXpWNDJyU0U3eVhkUDJyMGxPNlE4YWZTa0FrdnRlNy95NHN2Y001K0hNeER1ajFjcEE1NHZMemxUcGg3b3hmL255NWVyL0dVa2ExamdzdFExM1pNQWY5RG94L3puMVhQSFpQeXNxVFlKaHp4amFaeDlsem5mM210eEtmSFFpVjE3bHZjbjBuN0U2bzV0Ulh6VVAyUGxPTGd0SHhNMlE4c0RmbnAxSmdtR0xwMm54dVF5amZ0L1p1NVBsdU9MbVlnMmJZM1R1UzVqdEJjVTRWdVRFdjdqMXcrRzVzNmVLdXRFYWw3c25yaTdHdGl5YzJ2cVhya0U0K21JdVVIL0hpTjVtdGlncnpNZXpzTFVtYmthNVk2Sm81djU5OGZsVFBpK3ZycjNpOWM3SGU4M0VQS2JzVVhrTWhhbGs2ZCtVM1hWTHk2U25kd256M3JkRGFPb1MvOU9ZekZINS9jRU8wQjc3VCtUZzJqZkZwUmhvYzZxeXRnOE9yUXBrdDdrOGV0MUI3OEFhS1R6czV2OHcyRjFOKzVUVjdiYnpsd2xwU2ZFdFN0NUN1RGNWNGZyNlhTYVRacFdoVGJ1OTM1UHNjb0Y1clRkRDVsSFBYWDg0VHRQTWtMY0o3d3hBNjJORE8xamxpcDUrRjdyREVrYTFjMHMxY25FL1pPL3dSbWZyRGhiMHlEV0ZMWURoYXF1cWROZUd3Vmh1ZG84VHBlMmZPbjkwM1dnelUxSnlUVHJlUDJJV3I4NjEwYm0zbkJSK2FjL202S3pENE1TYkE0dHAxcGZYLzl2bTNka054NjZBeGd0TFA0UEk5Mlhxblpla2VjZ01ZODhUV08xdkgwQko4clZFUDIwdk9YMGdvOGZRVy92M0RlRFU1akFibjkzdlIvVkp2enlMM1dOQUtLRFVPM041cndJNkxhd3VFcjdzN1V6L2lmZjFBT2xTdnpQUEN2bnZoRTBqZGE3YnZ6cnRSVTRBVjZDcjRFbGV2VjJlL3VldXJkcHhScjlVeHAxdzRtWExTY0xYMVh0SXVmR1pNNC9XVk5RVTZVTUN6WC9iSjJEM2ZpaTFLdHFyaDNLL25vOUg3czQwdCtzZ1lERkhyWFc4bFk1VlRKNForNWtjWGJTVi85TjMyR0d4dExiK0xsTGRLLy81cE96UGJXV3lHS051MHFybFVzUzZ0VUl4ZGZsNjB1WWVMdFhzb1AzUFdkZGRzM3pzNEVscVpSa09iZDI3YnlwMTNqV0puaUpWeG5LeTFOdG5mVTg1N1FUaW1KdkgwV2R4Y2lDZk9tN1VhMktpOHVlVE8zRHEzYTlySm1tc1B0akZ1d2ZkTi9aUlE4NjErZCtjTTFrMXNmeEZlZHllMk9IKytQOFZ2TFoxYjFUdjhwK09Jbk5lZTZlUVVZNVppMmZ0Lzl4cUxDbENtdEU2Y1JYMHJ3Mis1b1VoWU5qNjFCMS82QmZUY29oT1puNDZMNzhYNmhQbm1MMy8vakhtbmFiN0xNYWZjZCtLWCtNNVFaemF1YzI3ak5xOG9KbituNjErdjJyeElqVjJ1U1M2SzVSa0xERHZOOG9Ickh5THhNUXdqUGc2Zng5MFhNZDRaR3JuUHhha2ZqOXF0N2VJMDdpcUQ0MEkvUFNXdmVqK3gxdjFFUmEwLzZQUDRROTBTaG5Qek8vSEx6cCtKYXJldmoxc3IxRnIyWGQva2VzNFNycXUxM25YZVQxeXV0WDBKMUVjRDVmYzRIbkRyUzU5SXlmVkQrLy8yYTU4czJzWXhrMUJvR2VyVzBlZU41eFdaVTRsalM5ekptSzcveU42Qnh2MDJtaDVhUC9RSkh1Kzc4WjhscVh0bnJmZ21uM0R1WVBTWHg0SmdMOXRqb0NWZVRPdlBjWmZtRSt2bmt0aHg0NDJscTV3anpSdjRBUXJ5Q0pIRzNna2E1RloxOFVHVnVtMG5xbmpmbDc3S3h0TEg3L09QM0NzN1ZnSWZmWGZGYm15ZFNFVVdyNlZrSCtDMlRwakZzc2NodmU4OGZ1NGZ2bXB2SXRxOGFEVWxta01OeGwvWXUyMFZiRnFOWSsvTi82ekI5aS9QMDRjS1ordkgxclg5NVY1ZW9CUjczWWxwcy8zNFBDNHM3dnVYR2oxVjQvRHg4U2pPSFVQYnVpSHhxL1NVTVh3Y2FPMUM4YTVkNzRvZENaenF0VjlkRHpuWFlScVVGRERPeDUvcFF5dDREYm1SNVYrY1c0ekxkcnlRbXpMdXg1Y3ROOUpPZEwzK2xYNVBTcGtyejIzMTJmNlErWkxudnluR0YxZmVmNTI4eTBlZXF4Zy9FVVVneUMrS2NVQmFDcGVCY1hVKzFzblZQRUhPejVQR20zdis4cFY1dXlTMCt5cnpNNUFURVg5ZlQ1VzJpZjBLbUNQYXpncTdxY25QOFJ5SnIxOS92REdCcnI5K2JGZXNsVkpHMHhPNTNqa0JHUnhiaEdVSGhzSGRlcDUzeTBCZldFOHFyM09iMXpxT3BKMCtHTU1XY3prM3hqRkJDd092L1MrSWp5NjE5aHJsMHJ5QkFtMmFsa2pJRkQ2NHA2MHRZL21mbWRNUGdYaG1wK280empvMDhYSDJUdGdoZGRUbzZwcTlPbS9PZjFPTVU2L1lrWW94L0dTT21QaERSMDlIcWFYRHUzZllzME1NclpONkp0bmo2dStKMlhQZjJ4TkR0TDVyeDdMclZwMkhhZlhWeTZuVzJGOVhEdC9aRVQxczBNbE1MV1BTd0UvOFdMek0yczRtbk5KdlZQZGdPcjczWThqRTFqc2pTKzlFbnJRRUgvdWpPZlc3K0FnZVJjNGE3ZjU2L01sNEJkOS9lUTV5SE51NnR2UDZGWE8zUEovYWxxNDhPeElDcHRQNjlvWFlwUWwvM0VKYjVGYy9TM1RaRnZmMTQwV2VnVENyMTE4TFhvaVF4MU9LaGliSEdXTkNpS2xyejQ0a2JwMG1NVG0wUVk1alUwZEpnM2ZyZTdxNkpVendEZFk2Zi9SdG5UdXBrYkozcGcyeFpxRzR3bXZVVGJtV3d5ZklJWG5jcmRVci9adHplUTNQcTlCSkZlL0s5YmZ6VUZ0ai85UnNxNW9icnB2TVM4N0NjemtjbzRreHZqbXZpL0hqUFp1Uk0wNy9aK2JhNjlZM3orWk55eG1NbSs4dEJmVzZSdmY0NzZqZjM2dXBoR05pcTBPMCt0dlVWWFJ4Ni9RYVkyNFhnQnR0Q1k2eGZsb2EwL2dNbjVybEJRRWIxTEN1VGpHcW0vMHd2WTdGc0F5bEpvNDB1NC9ZV3BOY1hNTTVUYWhiMWhtcDhPMXIzbjN2UmNYVi85QmFXa25SOVhQeDRQQ2F2MDFKZUM5alhjWC9kMkFPSy9DdUowOENsWWVqODlmbmhETHNRd003QzJUVkRYSzgySmEzbmJheUxtR0YvMzY0blYyei9TYlBhM3dZZzNOM25kTmF6bDgvUjFiZzk4M0ptcXIvM3FFZlpPM3BSL1JSYkxnVGRqTVZoc0o2L1d2WEMvZ1hhbFBmWkczcFIzL1J1QjhsUGtJZkNxbE4vcEhYSmljVmUwUkp6dkkvTklkMDlNMVFpLzhhRzUyUnNQL2xZNWNKVkRUWlgwR0FvSDc5amhMTlYrWGJidGVOUHBiVHIzcjJNajZzQ1Nic2I0YkR2RjVuRzY4c1kzeWE2ZDIxMVNCZUJleVo2S1cyb2FJWkR6RXlmbzZwcFl0ckRZUVN0TEdwZHpveTRqNng5M2l4d3l2K0ZWOCtuME9nbXRaNkFacU5YNzc5Q0VoTFlVYlM2eTJPdjI3dDVTTCtwNStjVWZQdVh3S2hieG5MbUJMTHkwQ1czaE93VDdpMkRJWFFaQnBqSkErS3VMR0g1ZFNZTEROZnp4Z3RMVjFjMlQxaDc0VHpwY2Y3ZTVlbkZJSkFIS3llWkFudDVGNW40MGxjUEF5ZS9oaTJ1VzV2Q2ZRbWEwdTN0dmc0L0o1TWd5b2h6UTYrSlhWWDVIa0ZPTzV0dVhtMEIycmlnSEplSjNxYktzZ0o1SC8wVmtlZzJKRWxxTitjTEdQU2xTT3RaUVd0QjNuMThQSW1jY2lUK3BSZXFVWHlMMjJnblFrb0FUNk84YnR5NUcydGdicDUwMVVFRktSVHJtM3Jhc3Z1d1RWaVcrKzh5d01GT2MrdHdOYkhleWVRbC9aQVFkYXFGVkI2bnhpdU44QjI1NGplb3VRM1NpajlPR3pUejVhYlI3ZXRkaHhwL28vZWFrc1Vnd1pBa1JRN2JUbWgvWm5vTlJCaVcvYzJYazlZbTRieWp0K3ZHWGJYaTZud215eHgvcUpINysxNXN4eXRsTlRTVy9DNUczcGJaN1Zaam1ZYWIvY0UzelBVdmZ4TXZ4OElZQk9kMFAwdVB6OHRSNGFDbkZtOHRNTHV6c1Bud2YrZVBoNkhxL25TYmFNVDl2ZUhocllkOW9TVHFYZE9RSkFlb3ZBMUZmWTQvclBDNDk1THViWWJpb2ZYUVBDZENMVnRTVXV0cWREdGhjc2pmaTQ0ZDQrRDlRL1loNVZHNy9XSTMzbGlTOXJXNHYwVytVN204SFBhZXVmZ0daTllsaFRPRzZoN0IrOGRrckpma1BPUSs1ZVV2UnNDOFgzZ3RKZS95UVB5N3ZCNVJzOVA2RFVWRXROUUlsdC93TSs2RzVIckxrZTlwNk1iYXNscktoeGd2OUk3MFd2d2RNanZpNTRYajZFaFBNaUQ4ZDZSMEZydWU2bHBvTGxsK0szWFZBaXdEMjBaY3VLRzR0bzJ0Tk5yOE1TNWcrVnZzbVR0UWFWUlFqczhGcll4V2Y2WWJBUFBVRnNPLzdCYzVNZmkrOExYdzc1bDVJWmREbWlsZXFQVVdtbUI5WXpQaGEvZFRWK0RwNVVWV25qY1Y1NmhuSncydGdYQ0hyQ09ob3pQNzBCK2I5WUtUUDJJOEx3MjhEekozM2ZpU0ZvSTc3ajMwQjdUOTI2RzNaVFFIUjJSQlJSTTZtSFJFMDRPZjl4YXZhZVY5VHc2NGZmeDF1dWV2QUdLclJtc0pkL1dIL0I2Mkl4bW5kOFdLWkhWZmV0MU42UFp3MHRKUGUxOGZZZmF6aUprOEk5RGd2djdCejRPMW5aVVZEN2JrUE5JV21qckhWVENsVkVia3FtbEZld1M2VWNRVTY4bkwxMXNzNlBKVWtianJjVS9BTTJwSnowdTVVQmdQYllGUW5aek9WeWpuUmVLc1Uxb3lCL2RuckMxbmx2UXAySHJENGxsS0NsUVNSSGExSzRjRW1sM2VkVlJuSWhRZ1JGYXJZN204bG9LdGtZRGlmdURoNTlwS3V6ZFFDZzh4OFBqc1AzMGo5SjRyWTZreHhic2xiL0gxNGNZdFNjdlRTcmYvRFpWWU16bitITlJtODdnM1BJLzhMN3hKaEUvRGM5QmQ1WGRlMERzMEkzN21oMzJSTjcrUU0rQmR1NUFhOGtTV3I5TmxkamhQUkFBWWJhVG5WTWVFSkVVZGo5YWxwc0dCWm9BYUFBWkJrVVNPVStpS3FhUzFnSWJuUDgrWU4rYmhyRDFKREhHdHVKdHF1d2N2b1BrUURpNWtoWTdFc256dkUwVldpK1JxYThJQ20waGlGbHhlTit5dG92ZVV6RGs4VG1YZVAyc1RQMndsd05RckRuT0piRmw0K2ZXeVhNNmVNK2Z0UUtMMWtlQnhwVmdBcnR5OFBBKzZUMjh5NEhRc2cwVjFwZXVkemszRUdoK0RkWVhxRVFPZThMT2FVK1dDL0k5aVYvTGN4cjJjemJmY0R3bDk0cHpoK3VhaHRaeWVHdHZ0clZUY1Y2OExUZEwrZm5JbEYxRHB5MTNpN0c4dk9wTXNubjFmUGQ5RnVaZi9rNWRTVHk1YlcvdmhwTkFIb0NQWGo1L0lCVHdIbVJQSWZSaVIrVEJXaGh6YnFUZ1BUUXBuNHUrbTJiUG1kbEtXOGQ3OHBnelEyN3I5YmhzTG9KUGdPKzdyUVdPanZBYW5ObTZ0OE0yOTYzWFpjZi9vN2M2N0VHUUN0dXR3ZE0vVkd6dllMOUZlOCtRbDRWNy9WWHVpeWM3Rlh5SFVnRTZnYkMzZ0pxMFpDL0FocmloQnNKb3RqSFp5WDBVd3ZtbWd1K0dWR0JIZ242RUpSVW1pZVdCd2puQjA2UEo0N25XK1c3cTh5WE1meGpYTWZKNlhPRzlDT0pzTGlxejNsTXkxRlc4ZmxiZTgyRlBqbjNBejNkNEkzYTFiUnZxUnU1MWVxWStmcC9oL1NiRjYvbDRlRnNkZlZueVUwczN1M0x1Z3dSdkJWdG82cDA5dmxjM0VOcW1zWDRjOHYxL3dMbkxjL2JSNWNlcGJRaXR0K1YyN2ZCanp0RzFuZGZyZ0oxeXVmaGdURHQ0RFloQS85OC9idDIyaXB4UVMxOTYzc25UbGNRMkp0R3c5N1JacEl6U2I3TDhNVjB2MzJZUEpKNGZnTkFJOG5vZCtuNDdSSXhyK3RTOS9WMEgrL1BKUzIrOUhLYVBTMWZ5d2UrMGVhMWpobDNmQlg5VFhPTzVLZzhJeFIxZUMzaHZBTnJtU09Rc1Erbk1lVUx6NTdUbGpjSXpYOFBkRGtOMTYvSTBsL3JjV2hKSzg2ZjlNQ1dpUzBUa1RNQnI0OTFOc2M5NzdPQjNidkx6bHgvVDlRdjJLMVFpY3pDeW9XZXZnOXhnR2JtU0dGbkdlT08wWFRZbUI2QjVoTi9rNDRMak1KY0gvMnN0OTh4UWxvNTdsbmNaNG5VbWRYMnJ0OXkrVERhUHcvWjQ1WWJvNEQyVHZiZEk0WjN2dHh5ZUw1bUFCMUcxVkpHRlk2THBFN1BwTytKYlo3L1BzVXBUaU5kOThKY0hBbzdiVzNKUHlkYWNQRkQzY2s5ZTJuZ082MW9tN2lZUEZOOEpQU1QzT3M4RnpBSFFjT0wxK0NiMU0vOFozL3NRNWZ2Wm5FZVJFd0RGS0publpHOGw4UjN4Ti95MzFXSHZQbmRLei9iUk1iQWtEWEt2dzlCdk9iQVBFQ1hZMHJueStDUlRLS1gzNlJObFUyN3JoR0o4ZDB5dTJNTzN3Uk94ZGVGeGIvRm9OOVMxMUEyN0tiYTdEbi9FZTZIdjROaThKLzlESTRKUUs4QzdBWTI3bHpwOEo1S2xia29GSGRGaUlNQytPN3d5UG04a2w3SjBkS0NtaFQzQmFZL3hNL2xFVmZ1QjJvek9CSCt1YWNvSTN5T09hK1RlMHlQZFcyQU52RTFKSGRiZ3h5RGErSVpBVW9IYzIwRGRtRWEySCs0OUh2dGZXdXJvYUdmcWg2WEwrM3V2UFhvYzhzUm5vYlovNjBRQzUxSGZDMndrNnBMejBUMzEvSnBYL1pBMWZGZkxEM0Y0SzhUUGp2YzBLK3l1UEdORTk4MHM5b0I3WVh2TlVDZnZDUHNFQzBQQTEyVjJMbmhiUXl5NWRTSU4zZHFIUGpzL2pmYVlNL2t4Y3R1amV1dVZybE5zWDRqZkJuN200UTBweUJ0b3FST0FJbnpIYWVNNW1zOWhNbmMrZnIvUVh4UjJlVk0vTkxVcjJGYTBiTDNERWJYNnB3RHNCNm5ETCtYVlk1RGJGNkpJUFVRTUQwUDN2elZxUVl3ODI0Q1AvVGJRU0h5UjJTTVNrenZTR3Z6dlljRDg0SFhKSDMvcmRUbW43dnFoNjRQR3JwbVBZa3RvYlVuYXJqQi9VOHZvWDh6YmlhRzFiRkZCN2h6MWkrdXR4dmw4ZHlDa1RodHcwa3NQUkw4Z1BqbTRBMlh2aGZQZzNLKzY0ai9sWXo0NzdNMUlhM2xTZC9lMjNEd09lWGplZjhDY09mY3JKTkt6Q0tLcVBFZkVZS2Z5UHlZOFVPN0h1WTMreE43RWQ0TjZOcG5hWWxqbnNENkovL0lNdm5HTENDWWlFRHkwUVBhaWs4OTdVSk0rWnJXTjE5eFhJKzhHL3owbGM0VDZZVEN2eUJ3c3haLzRPUzVWeEMvallMRHZkWjhManlmRUM0UE1mOHZYTWJIVm9oc3BZNWVJdXBGN2EvQytWUDRSL0ZxSVRRcjcxVWZmM3pEZExETnE3MmkwTkhVTDhoU2o0S0UxQmdIaThUNjN5OFJuZHZuNWpsQlhnM0o0YU9zZWgvMXNXZW9ndlAvajQxVkplMURhbzZYTGF5ZDJiZ2Z2azFJZmY0YVBXOHVTNVJQdW40ZmxTOUJsRk1xRkhLTzJ3L3VLVlcwM1g1MjJ1b0VhQmQ3TEpmeWZqOXh3bm8vOVh6QytaM2tSdU03OWVYVHh2TGZPaFgzc3ZXZE03dHByVCsvZy9YZDlYYTIrT003cTNoc0lQN3hRUzIzZDZuelJQYll0WFNFeUhLakxXNGF5dGFMMUIrKzNMTlRydm51NUdHMnVTbnV5RjFIeXZndi9HV3orcjJ0dmJTZEFRUkpjaU54ZEZTcVF4SU5kRnY2NUpZN0R1VzExNzJoNXg1ZEtubmg3ZzBDK2pKeGd3azVsS2RmRTRyVWRKVzRQUEIzRmtPbURheGZGRk16RGNDV2ZocXVuSWpIOXlqUUUzd3hSYkJ0UXZTdEo3NTVKbmI5QWhRdnVRWWd5d1pRN3Y4L0k2UFA3OWoxSmk1eTJzbVhDSHlCd01NZ0ZmR2hWSkJNK0s5eGZoMzRIUWgzVFRKeEpQSmk2c25VazFGck1RUmlQWm91RTJETVUzM25lTE0zQ2IydzlFMFU0NFJYdjZVZmZYWlYvczRBcUMvRTBpdUpyRUZubTFpNFRMam1yUGtKSElQWk1uWUdXNVBLMFQ0a3NiVThPajNjcHlGNkR1STgzQUNsc3ZLc2pKeFFoc21UVklrYThQNGZkWGR1QmVFeGVRUUt2OURVUVdOVXFFLzJ5by9IZVFZTHZTY3Z2Y3E5RGhZTkdPemZVZkd1d3Zqei8yZWZFYTlnc00rUmpUdTRQckpPUVdYdmVMSWV3YzZrY2lJYUF1TTB4dG5UMTJaYkUxQk96dVhkeHZTa1I2NGx4MUoxWGhDRWI5VjBlMEFyZW9mS2FlTVd2OFRrbXZPKzdrWm9KS1dUblpFSUpvckIxd2c2eW5qNCtkaWJmM2JsdExjSFh1RGgvSDY5SHlKaWs3dUhpR2xtSDZKbFlSMEVlbmdwV1VjWk9KcVlnOTRTOUsybTdpU1lvMm1vOE0za2ZPWHEvSk9KbVNkckpiQ3RiZDZEU2RYNUl6aXFRcFRVRXV6RWg4bWNTMFMzd2FLUnVpSGRYa0NFT0lidVhlb04xVVFKNUo0c1E5UldZVzRTU0tKd01GWU5PeTlUUmptUkw1cERoSU91ZVNOR1NkYjdlbmQxam53aEpvWjJWQ3I3Y0w4blFMaTJwaTY4RldWZFR0MEpBbkJCUlA2aGttd1o0QWNWT2lCS2lKQi9QSnlaMFVSUWt1YWgrVjQ4cCtRL2VDenRQd0haRWpRa084bXcrNG9nc1kyUEY0enhRTjdZeFdycWhkb0FNSXg0eklrQ3lkSGlUU0U5VFpNMXdlYVZyakxCZ0lUY2FrZWhhUDY3Sm5vQS9nMnJ0eXVHOW5XMXNrZFVUVG1UZWlDZndic2k5a2VwdWU3SWtsU1VGSW5VYVVjU2dUWCt0V3cxSFdsTWh0WFNvUmk4OXZaTmErbmh2OFozdEFudmpBeWFuL25DbEcwMFlPMjBGWVkvZENoKy95eElnS2srdndTT09zbHNGNFVzY3RTY2UzaE1INnowVnBObmlTTVZwSzZjaHJ5SXYxT0poZTd5MVVzNTN3L0hHTmxSa3RsWE9EZWQ3ME1yWHlWaEFoTTUzVHNPUVc4c0ZTWEQzb2xQM2xqMWd6MDMyNzRzNUlLbUlaVTJwZ012amNISmwzUHB3UEpGY24yYlhZT05kbWdmVUM4WHZhS3BxNDNsUlpJbk5td3gxaGIrRDc0a2c2N1U1eXRqOVhLaVNydkg3RHJHSFRlWEdRemZzSnZSNnlBblZnOE9qbmRlamt2TzBZME1lME16OFlFU1JBTnFKMkkvSHE5Zk1vaGhKUVpuSWt6NjUrdHVwL29CL24xajY4ZGsweHVqcWZPOXpleHc5UUJmQWFiT2tMTHZmaDJrM3NyRVh5M3d0ZnJ4M2RJNGpiSnBkYXBzUWpvYjNialRhVzVMR1cvcGg3L0lvR3VwaWF2TCsxcE8wbFRmUVVtdmE5VjFwbmNCOEN5azdRVFRhT2ZxRUlCT01VUUtpUllQUnhkeG0reVZET3AzWnRqT2Y3dnF4N0oyZUhjdjJuenB6cjJUbjU5UzNJSmxEWWl0TktsVnUwZlBpejZ3QUtpRTM3Q2o1cjRRWU9tMnVyVzNma3JvSEdMUFZ0ZSt2M3ErUUhST0E3RDFVV2p6ZTN6cFVpSXJ0dDRERXdIc1Ivd0MyMGM3OEIrSVhYKzFNSlQ0RnlVeUdJc0pSbldXTVNEVk82cmFkNE9INmZRNUthTGJ2TjgvTlJLUkNiMlpqdjJ4MjQ3bkorS3d0ZzJidnlSZ3RaenJDa2UzTzR2QTV4aXpEdTdHZ2VnMlZwVnpDZStENWVLMDZiWWhvV2s0cUJOWTFPMVBjNDNRRjdNblY5WlE5ZzdWM1E4NzNuamRMV0tOVERsaGNiajV6NVZ5L3NLY011WFJ0enR6MDMxNXYzUFBGdnR4WE9DZFVyL21jWUd1SmY1Ti81a20rbjlzMkttMmZDZ2M4bjI2TlU1M25KVjFRclJ0ejVmTGRUMGpYMU5ReXhwd3ptQlR1VlVGdVc0dTlIcXhMdUU5SEVrOWVqMVJsTFFQOG5yMHNrZTZ1MjNPVFZBandub1BqQ3BlZXl3MjEyTkxGa3pYOTdOd25XYTNYdTNQcllyMkxicVRzWGJMV2tXTUlyY1ZVMkZyNXZaRjlCZHNtZmJ5eWRHMTlhODlvTmhlcFVLR2hZWC9uKzczelhjd3ZNVHV1T0ovQXgyRituRFVWeW1MdjJIK0JqajFoN3k3dnI5R3plSGx2WTcrcnh3SGlDdnRnMkZZeFlib3ZXSk41WmYvNWxxMXE1ZS9oNmY1NnVMNWZGZGNEQitqaittdVp6R2xUVjJKckNuT2s1VVo0bkZISXNvVW0yRWJ4SGU5Ykh0L0I2M3BqRzAvZ003UDFnK05WbDUvdkt1eFNobUs5ZnYvZEhVUFdYdC92OFB3bWpBYTMxOEMxZForZmwrWndjTHgwd212RnczTm1NSUpxbXl4MWQ5WlU4Q0hmMHA3a3p5ZGw2SXQ3ZTAxeGJ5ZVo4TDQ0bVU2RmFjYUVlR3Y5MTlycnMrdkVwakZ1YVFQRmQ2SXh5WDhnWUdhNnU4YXVqY3VQWHV2bDNqcUIzQUcyZzZLYW1ucm5SSkhuYzJBY3kvMGJ1Qjk1QVBmQXhtdnZoRFEzRXdndE54UjNMay9HSDhka0ZuU3QwamlWK1V0Z1g4V2QwNFpNOU83K3MrQllqTVp5V1J5R2ZkN0NQajdRZHBha3BjNEFnYzl2bHVmQXh0UTdFYlp6Y2s5UXlQc1NXL0JNQktYNzdvVFlWem5BdVp4QTRNQm5vT2dFVDBLSk5SWGF0cVR0NkJnSTgvNTZhWVVJT2RKa2FmSStWTUdzSHF3bkg2cUpBeFhXNWJEQ05rRVZVeGRicjRHd0JyRm53ckoyL3ozZHlPSGM4SitRMng3N0Z2OG56UmRkTzdtOEdGRmI0c3VTenptNnVNTTJ3dFRKR0JUdVlVbEVwOGMrelVHc3NjOXU2OGVUTEltQjA5Wll2cUUwaDZyR1VPNEpjMUtKZ3JnNXdHdmFDYks5ajhXQkZYTU14MjArWXp6NExqK1AwdkhKZktnNDVuNDhXLzV0SGhmMFBVRDAwRDNuejNrdlBPMEExZFVCb0dXbytQQlpMRXZXVHErVHgwNVR2RTZLdnllKy9aVjEzalpoUFdvNC92U2hJakRRRGxWN0tJa3pMZkJQTXFIdTZZRWdSZ3NDck1Pd05FWWtwbTlqZndqSGpNZU8vTnhQaDlpM1pmZDJsa1BNOWhVdWVUQ21uVnRqRCtkOW5SNnVQUitlejN0OGZyd3ZnTjgrcVp5SEZGbUQvVXV5cDNqUzQvbWVRbXdnOWptei9TWVhvRzlnTDdaT05PSEhUNXVLOVVsWjVXZWI1YWppdDh6bnlCaGY3OTBMWHQvRytIWWMyalIzYys1RDZlSUo0bEMrdTRNOU80S2N6c0VOdTVFYmlna2VBMXNmTFcycTFvSnRNY3lwVUtWVjV5eS9rNTBMOXZ3QlE5UjBhR2ZWUStTbTJaNVcyUGRxekdOUlNCMWU1VXdlOGo3WUR3RGhYK2pxUzB2WFdOTGN4dExSeFU1ZWpRZGtFVExiS3Q0N0NCSVB6M085czhZMjA5UTdoUEZKZ3ZWQ3ErM1cxdEtQNitGVDVSZ1M0V2plUnhTVlNQWXl5SVZwMk42bWRCeE9lQXdKbXFlL3ROcWFqMjJ2SjJuNG52QStWMnR2dHFiMC9xZkN5WmE2SE95TDRSeS9zMmRUNTVEVEgyTi9NZk9kNjl0MDhyelV0cFBjZERoZldqcDM4QWJyaGphOWZ4aXRKaFh6bGRzNjZ5TnlRbzkwZ2xUTTFheXJjYlZaR2lnUmh0cldIeHBiNzBWa2Z3Tno3by9oODlaN1FlWFBqT242VjZYbW1xeU12ZkM5VU4vcXRjcUdYT1RkV2Ewbmo0ZUxOblJJdTVDd3ZkSUF1WGxZcXJUclRSYTFuYzEzOWw3bGVoR0FSYTdxM29iVHA0QmNRNjdZNDFwTGVVMDZEdVhLY3dxYUV5WTdwKzN0dm5BL0o3OXRQTmJndTVINlE4bEhSVHU1UC9ZZFhZc252SGl5U0hmRDFnbUUwT0VmZDViaCs0NGh4TmEwczNMNDFyNHlsMXZhQThTSG1hVHRyRGJVUTAram1WbmhYMmFJL2UreStMQXBzZCtuWE00R2ZjWU1iZlE2MTFta29iczMrM3Y3bHE3L0dLYnJYMTk2dmpPWmNuWjJqQllucFgrbkhlOGxXUCtxdC9xSkh1YkhmOW1hS1NBWjc3ekhSSmFPdnR0VzUwV2ZWTU14d2VUZU1ablArM0puWHJLOTZkNXZtRjl6N3pjd0YrL2taMG04SU5HdTNvcWNBMlZodlpHN1dpWjJXd3NzUTlsWjBMbklBVTVncUhPKzIrT0FaZkhXV042L1QrRmhxSmRFOFJNaVFNK3hOWm1ZeHRPMS9DYnNZWjdPSVRjYU5jZ05GdkxlZVd5NzgzUXVzQXdaMW1jQmMwRzduY0NQaTBFMWh0UjJmTy9tWEJSMmxvNTk0dlA2NldGcFNTZ0Y1RGJVZmVXbGFURGZScU81SXh6bjM4eXRRS2VBYVpDT09POTVsRmJrWU03cTRwYzVHQTg2c0k3SXJWOVRlQzdYbzdQeEF3US9RZFBUR0h1Z2NBU3g5bENxY2QrNDU3djE1TUx2aUFMbS9WcEFiVnR1RTR6TGw1eUxZaSsrN2x3RzZiYTR1OC9VekFjVW1HUnV4WndKcmNIZXpGdkNQVTF1cnU5ZHJwQjJ3KzdWc1VXQXpGYUJNYXgrWGpNL1JwYWdhK2E4SHNmWXJGaDlZZzMyQzlEWjJUb0ZoTFdsZCs3R1lwU0I4M3VsdmExNEg5WDJWcmlIOS9sZXNlN3Z6SyttT2NVcmRiVzdlVUtTbDNPTGVDcml6K0Q5Ym0zckhlUzJSeVRYZU50K3JpQlB6MnZyVysraFVlNnN6anVwekpYVkdsdUNPL3BFblF2eU0yU3Q0ckc5blIrK3RNdVQ4aDZTeFhtK0l4MHU4SGtzdCtNWVVBOEtyR2x4dnQyT2s4eFFDd0Zqa3VFa09tallBMTgxTzE2V2FDZjBYNytHU211NnRqMFJTMWhCeUJQaCtNSFNKN0VzaVd1bkxiVG8zd0hrMG5yVVh3OVZsSFhsNERuNW1YbEE4SUxmUDFOandlZHcrZHUxM3ByM1FlcVpoQ1hwTTJzakJTVlpZNHhtTmZhMk92Y0dLT2UrMHFuL1hyV1RwYXU5eFpUZ1c5MnNBeEdsYm51eUhNMmVEcVJtUkhHRzZXSHB0cldWM1JOOGw2Q3hmVTgvdG9idFhOMkJkdDdmOG1rSXk5dWRHay9EV2o5aGtMdGs4YjViZHh4T1MzN3l5NjI5Ky9MYXJiSWR2OXo3RTVycjcxd2NlMit2di9FZFpVSmN2d2FrTHNrd3hFd1Y4ZUp6dmFROGxzOU5sdE00YlphTGR1dmxvOGowbEluUy8rL0JwM2NLMkxPL05VNTlmbFpEaDNpeG40MXhBZHVLcGd6WE1jTy9ZWE5OT25KdUtNWjNucDlpM0FGL3hEbVNtTjc4N2RPL0M4c3VJRFB0blBjVFhHQy9KMWV4K0IvQ2Z4ZnkySjJUZm5yY1RIb2QwcWs1YXdVVTB4NjhhSzBNWjMrSkN6K3pEM1h2b1ZRUElreFpXZTdGd0g0R2Q3akVpSXZSRmV3KytJZC9CMXo0UE1mZnZGdTZkbkRUUW00Z0doVXdkOXBhQmh6bEEyVzNlTXpYMXBUa0ZzamVwU1hEUUZDOG5yQnkycVNtWjFLZnJMaVBFZHk1NXB2OGtxeVRZazlBL3F3TW03aFVLZnRVL3BsM09zZUw1d3p3QkZ2cnRKVnNQd1hWSkx4UEZ2Zmx1N2dud1hjbGRBZWJWcmNPS2dqemZuNmVyTlp5Z1ZQckZERGJmVmFMMjdvcDNrY0ppNFFUVVFia0lNZHZVcHhkRlFZNHI0RVFuR3NLMkxJU2hoc1lKQk1UN292VkNJL1lIdUs1UWV4QjJQRWRWaGVhSHFBdWRPMjZVRk1hS0lndzlnbWNFeW5JNUx1UkU2THZsajdKYWo1L1I4eHZVVVhncHY5d0l3YTRsYmVwMjFjQXZVMFVzNUZkSTgzcVdNVjVRSERrK0IySmlqam5KcVc1VCtjTm14c2xuUGtOalA2TXNqTXp6TUxXQ1JsK0VHcGVxY08zNkp6UWRoWmxwc3BxbDdSem0zVWJremxMOWplOC9wenIxM3dtck42a2Z1WVp4Q1phdmF1L1ZaeWdWTGU3T3Q5bmVqZTF5TDN2WHdNaFo2UG12YTNYNjd5L0RrYUF0elA1YnVJWTJnN2JQNWhIRWZaekZRNzdkRzdhWFZ1R2haeGU5MlRyYm1JYXlzb0d6TmU0NVJrS0d2TGl3WjV5ZUw3eEJMZmYzYmxwSjdGNlk3RHRic3FCYjlDODF5RGZXNjdZbXZ1NDJzSDRZT2tmd0lvejJ5L0M4Y1FPRHdxWVZNQkFRaTI0dUNkY2puME4vT2g1ck44QUgzaW1za1JZZUFvNFhrVWRqR0xvVmVDWHNOZFloczk2V3hLbWNIaDkzdGZDODJXc2xhK0JzTGhWZTFxY251THhTdXlXNjBxVHo4WllpV240Q28zWGxxUFRqUm9rMUlqcGN3UlB4NC9GYXhTYjJ1UGVQVjNCdGg1aDJ6L1VvYmN5eWU2WDF5NnhuL2ZyVmduMnEwdnY4TkI0ZnJQWTZacHREVTFEaTcycitmTGJHQ2Y1K2FuYVRvdFpIWHBEYXlKWnZDMURoenZKVjludDdIZHJoOWNZaGcvYjY3MGJUZkJ4Tzh1NGtYL0lzSmtRejY4OFF3RzJkbGxTa0JVU2UrWUJQcFRrQTBpUFYyZGw2OWV3ZkRYcUZVVk1VY1A2VklaaG9tdVErdHJnQnd4N1F0dVdVRXhZR0JpV2tUTHc5Z1RXNFg5elBjeno1NEs5elduTHkzbGI5UjNwZUdOUCtJbkYvWW5GL1luRi9ZbkYvWW5GL1luRi9ZbkYvWW5GL1luRi9ZbkYvWW5GL1luRi9ZbkYvWW5GL1luRi9ZbkYvWWhmZlk1bE5Wc2Z4ckxleFJyY21sdXRKZmlHaC84Y1hJSnZKN3ZnZnpvWXdjYUxURWVuWVM0NWZCcEdPU2dBbjZjWDVVbDRxNjNzUGVNSmI1NjNmeDh3UUMxN0dRSklpMXA4TnkwbTc0WkZvZ0ZxVk95TUJNLzNQVkZUcmhQa2tlOXVBUXpZTTEwbnhmT3hzN0RGMzduOGVBOFRzQSt5eENkWEVsY0VqSmNUWGRFeFQ0Q1N2U1JOaGJDem1FNzRidXpwWEtHcC9qYmhHcnhYQTJqRTBURGs5cFowU1l3SE1rNmZJY1NUZk94d1hoTGluWDErWTdPNFRlZ1hYaHIyL0o1cE1xVDVmUmNEOEpVYmFuNmU2TlB3TXlWdVRuREg1cXhnWFhtT1lxREs3c3RiaWI0ekVEYm1yTS9BSmFRUVhBQ05PMjBCT1d0eE10WE0wL3dDbEhDOTBJVG5selpmTS9LcmtZME4wSHhNRXVablJENC9pL0kvaS9JL2kvSS9pL0wvVzR2eXhGYWltU3RwcTBJeEJkc3lJbXR3UnRiSjl2YVBGUUJCZnYvZzliSGRFa2RPZTF5L0dIOWpqUkFiY1hsZVdUb2lBSUFWeUVPcFh3WVNDb1RlMzk5bmlWb0pIOXRuRFRHRWVEQXJDdVVFcGdBb0E5a3NDSVIzbHVFaE4zaFlham14S2VlbUZOeDVzd0JTVEhyTlkzbmdiV3g5dkdGVThSWUJyY1VMa0NoZ1JhSGozbTJQZG5lSzlZV0Vrc3lORGg4SGtsdVNGbHVreURaeCtPUFdiSzl2RjJ0cFVmbzFZSVNxODVmUEoxd3pjbGJzaSt3ZENhMFdVOEYzQjBKTW1qV0tCVGJtNTVMR0JIcnZCRGdTQ0ltdGV5bXhJekNXUGtnTlE2TWV6QlVJV3F6cHcxTERBWFJQbUpMQ3owTk1DYUJpU3hkNXRqZmZJVDhqQWRLQU5FZTYwdEhIOXdNSjB3SDJKd1d3bzA0b1Jsa0NXRy9kZXBkM0UxTERhY1U0OTFyTGVhZ0JJZTRubWhQV2hmRlBuVGFRbmQ0TFhpOThIN1V3aDl5d0MvYVMrRHYrM3BGQVFtbTNtQmF1RTVUZVYwNmVkN3NwcXUyMHRkaks3blcrSkg3cVllbUJIVDRzYllPUXFFRXhDQXE3RkJSUTBXUnhUa0pkZnRjZTlvSGFwb0dtbG03V0h3OWViRm1HNXk4MEJWbFVYb01CUkxQdkdJQmhRTWwyNmZjZ0k2Y2ZieElHMWkzYTEyaklyRzFITGhOeVowbTJhZWRXUW03OTd5S1d1OWVnV1lkVXp0SEZuYWw3dDY5eGFkUEdwdDd4TFY0ajVNaWh0YlhhV3ByNTlnVTdRZmNaa0d0ajBzOU0rdGErazFTemRXK0g0MU9MTkprUkVsUmFWQ21BejhpYytUVHBZcUg1cHdXeWM4M0lEUHNYeHk5TlhWMkRQOXZ2SUcvZzdkMHdZWHNNeEJubVZBQnBLS3V0b0Rrbmppb1M0OWhtVEMxZDNiclpQaW11cWM5SnBkUGc3MkxEVDB3L0t3QzZ5Zmd0UXZGKzBqcExpR1dTM0xjYkE5c0MxNUNzOG5rdXpuUFN4LzU0b2szeGZzZHRLVGtuTXJHUElHYk5WclA1L0VEQVNxRzJ2amRuS0dBcEwrWUdRbTlSQXBTcEc4dFFFQU9lT09IOGJrSGlMSEYvSEg5QlEvYU5KQzZPZGJiV2VYNnRPcm45WFpZNHpxV3hoQW1TaE56ZVk4VFNGS3c1bmowZGdEUXplRW9yNWxucTZVZllNeTM5R0E1RHp2ZWs4Y1l5Umh1RmU5am9wMzd5cW5FT3NYM2I1SzE5cEg4bnpoRFJ6NDM0T0h3ZWQxK21rK2psdHQrREZnTVZPU1QrUHpVbE95MGV5d3FwSkdkRFpZdWsvaEtrWFNVdnRiU3hPZ1A1WjlVM3d6c0VyWm1QVGRhdlN4bzZXK1NjWGNoYm1EQjNxQTh1YWVzaHJFbHU3NUY0RllwMFJVSjlDKzlYRmNVU0hOdmZleWVWVGJOWDl6UHo5SVdGdGhKQWRueTNnRnNQQUh1M2tHRXcyeU8ySEo3Ym1vYzdoQkFNd0ZJeFBwZjJPcmNSYmlwc00vOGowaEl6cEkwekVBdUJuTlZwR0FoemFCaGxRTmpLZHpwYWpxYkVabzBDa0pwbHRvczB6VWhvVllkODlneHNjaHJkWFNlY3Y1QlE0dW10Ny9MenVuUGZyaFZBS1pNNit3RGttS043NEZJaUVYeEVEZGR5SlJobFJzOWJCRUE2L05oM1dCR1hBSDl2cjNmczUwNkoxTDJuQTFDdVplb3VBYVAwMGJNMlBXdjJuWEo5bGI0NzgreGFGQ3lVWUYrcENnQlNPT2N6SVkxV2tkRlN4U0hTNW1yUWVyaVlVeVQvOVp4OVQvWjh1dGRuaE1nRk8xWUVVWTczcm9SdWczaXYyNGpXWFRCREdWamhENDJ0TU5TMm5wNXlQNFpyZ2Y2YityckI1R3ZJVDNRdGNkcTNHN3R2K2FMWUJydlJPdmNwSkE0NWVqZGQxUE1yN3U4SG9vSXNHT09TWDNIKzdrSTZYMkF1RnVzcjhINmVsWUU5YmZKdSt2eVhrSE5mYXpZd2lHU3FTWnM3N3dNb1dqbkFGTWNRT1dtRUx3L0cyd1VBaXRrOGYrSkdNMlZzRXoranBmTHJDcENEd2puRVgwS09aTzZ3blRONUg3bnBNakpRZk1UelNqOFI4TUtMR084TUxTWnpMVjMvcXJlNGdTWnkyN2Ywcm85eGw1VGp4bHlpMHJoZyszMlR6d1Juc3R5YTBoNlJlR3NLY1FuWk4waU5FZHVJS3VBd0lhZUJYS2FLOTVWblFuZ0Mvc09XTmpURUpoRUFJaVFGeFZwZGxmM3Y1OENwOGZQVHZmbDIyWENEN29KTDFsOHlIeVdRbTBzQjhIWnFKdXBRQ2JydEY4NU45dlRFTXBTSVNMWjJhSDV4VG9yL0JhRFZIVkdtaURTTGpGc08zeXJXR1dKaXovR2VtSUZMTjZhaHRQRGN5R284Z2FCVStRbDBQWkZhQUFOYUJ1RExya21PWFl4dk5sWFZGb080RGZDZ1FPVFVDK2VKcDNjb0NKOExiVjJMcmNIb3V6eFFVKzhPR041dHEzczNyQ1RsdW5pWGMzYmNOUGU5dkJEcTF5aXpLNFJrN0xiTnJlT0R6YjF0a3pWekg1alZ5R2UrR0dzOEwyeGQ5ZTgzQldXNXo4UXl4aWNLTWtud0hJU0dDNURvUk4reFBmSklIdjBrUDg4UG96NjNoVG41M0QvOERleHVCcENaOEVmZmJUZjB6VVd3ZGI3RmE4K09KSjZLQkN5a3BwWUpLSEZ1VzBYUXBBNjFaUkVFUDB4eXpTWnhmVHFlalpyWnlneU0xOXJsdWNCdElTOVlBU3l0blN2SThSOE45N0ZDM1IxZGlLYWQrNU5rSGMrTERaNzM1OUN6dXhzRkQ4ZlI5R0U1MWMwcy8wemxkWkhYTzJCZktQWDB6ZzdxQUtVYVJFYUNBTFduakNnamFPSWZqZEsvdjMrVWkrTVVmS1RqT0gzZ3lGcGxZM2hZZWp4cTJWS1g4M3FDWHduMkhnaXBwVnZiUlZYOEVXa3hiU2FOcmFDVG1JYTZzaVh0OU5MekZuUjl2NWZYTi9wdDFEdWNmdHpKMjlUTEpXdGJSMEluaTJBUEd0VU9acGZIWnI2Vk9jVitQb3B0WTR5Z05sMkk0V2xqSkI1ajVJUmk0RWphN2Z6SGdCN2YrMnpPK0I0eDFuK1duYWxIRWduUCszR0N4NEhndSsxeDIya3I2M21vOGJZeGJsUm5tK085b08zdDNWQ2RXb2ExcGNLUWwvNHlyKzJJdUplMkxsNlRFcUhjYmhZblRZWmJHb2R2SFVJK2M3b3RsRlFieUpyWWVtZnJHRnJ5R2p3ZFBnNTJyV29BTDlYclhocXYzUS9rcE0vOUZGWVRHb1l3VjRwN0F1Y09oTDBiUVgwYVltV0sxUUhNeUZVQ09tcS9sRlRjbU1ab2s5a3hlbzJYcWZENG8vZmsyNUo0ZXNsOUdWTEg2blVnOW51WnV2WHZPV0oreDE5NjM1bnY5TEY3ejN5bUxjdEJ1MjN0QUpnT3lHTVhHNWx1a2I2eUdzQlRKT3UrNzZaK1ZndHdzTSt1VDdieTRQZ285NjQvMytXOXJLTnJCSE9sZlROL2ZyN2t0NURtNEpObkNFQTBCTTNNdElrTXZ5UEFuVjIxTmRUSDdiazN4bm05L0RFNExHODgzeTczU2M3di9iNW9KUFZCcjlxMFd3MmhWMjNDcFQ4M285ZGQ0dWVCUnJFODkzVEtzVE1KdTc5U0hZSVJOZUhqbkZCcjN5Qjh6SEIwWnJIWkUvc3p1a1d3aVlZS0RXRnVSQVJTY2N4cThpaStWbE9wSjJ5cHBuZysxeWNxRWRjV05IZU9DdlZELzIzT1RiN1ArOTJwMXN0ek12amVITHdYRWN6RnpOTEhxV1ZNZG5JZjNjNTdGdWFjWmRDNUpvazdXUUpNZmVxRVlsejJaYkh2NXU5ZGZyN1VORVVodnZZWW1XMEZlVGY5aXpxa3RCUWZkWE0vYnBZZm1lRDFBL2xoZ24xMXc0d291ZWovbjRrNFhoMi9wU3QxOFI0RkJBTERyQjZQZlYzc3c3S21mVHdYQzNWSnFDRUR6cGR6ZXcvTEdkMkQ3dURHZ1B3Q2lEamF5aHF2K3lJQnJXV3NhUzJPRU1RQktldGd2TWZ6MjJ3cnZvdGptRXdvRjE4N1hwcDZwL05aWEVsZGdwMGF4RURicko1NFRoYWZrMVVUTzUzanZpcnEzdGlXNWZoVEdETm9aSVg1M0lGM3gwaGQ5UytwT1RadjFxdXNDd3FKdzZ0TmM3WmpmQXpKWjFETUNlL3ZRWWlXTkMwWDUvajllcHZlNFp4WlplMmQ3Uk1WdnlPRXdSVjVIcWlEQTc3OGEvSUZXVzY1NFJpK3NlTm9QWjNrdGRrNlpXdWE1c0lKaHJhRExGMDlVUkxvdkdlaXFoa1NyK2NLd3BHYTgrOHlmcVQzT3crMTBESVVTZ3lQYUM3VkltdXVJQUFQV0lITC9INDF1VU9CeUhnWUNJTGM5NUVqdFFvaXNJVE1pT1NHaVVENVZOSmlSNnNTMFd3cWlwRDlucENsVnY2dUlVNmxiaDNsNCtmbWJIM3l2VExuMFRDblV3ODNsL3VpTi8zSVdtVEpIODdIMTdXSmV6Y1NOcWJlR0NkVFhWdHZLd2RiRWpPeXFjSjZaMzAyeURTVTJOYTFsR0x0MmQ2ME1RMEx5UU9FUENhYW5XRmNBUytURGpNeURpSzRUL0hHMkgrSWJYM2NHZmJnbVdCdlowTEtOTGRia2IvV1RqL3R4MC83OGROKzFMWWY2ZTBjN0cxeGJpc28xT1krVUNPdGVrNThYcGpUMDF3Z0FQTGlaRDNsZmxFdml6MWlxSGYxRTJXMm51eG5hM0dzVGgrK3BGN25GdFo3UlYzNm5NUzdKb2xjVTlLd0Mxcyt0WFFMNFhnY01Ba1M1N3VEMGRJaWhNMXA0YnQxc1U4a3EwOFBGT1NGQ1BJcVZUaGovTjZoLzZjYy94V3dSdGptYVJVNHl2cnpHRVRIOWM2YkYycnBWKzl2V3VIY1p3SkJoWmhBd3o0c2pwMkcwM21uUDJ4MWhObDhIalBpclVVb0Z1Tk0ydXNDNStCY0hwKzNzL2ZTTEJlSHp3VjV3cHd3UlBDdFNNWDdteTlMWU9lcjlyZUQxVlo4UzVydmdOZ25pM1U3aUR5SGl2Y0FKa1N5czBCMERORmVud3JmM1Zndm5WQ3J3b2xWaWxjMHh6dG5tTTdVRGNWT0ZWSEdGL1JOMUpoL1FtRHE0M2ZQZUtwUDBCbUtLN3V0SFZpZXg4c0pPZW01QkJZL3NUclVtdUVXaW1RenQvdjdGTi9rRTJTSjJxSFVpNmQzT3JKaytiWis1RzdIc0xXRjFIdzNIRzlzdzJvYVp3dnNPRklMeXJCUldSK0QyNkw5eGhWeGRuMjhrTXBaYzdIVjhENzducTRKdEk1VEVub2haUDhxQjBUN09ZR21EeGljRkRBVks4c1luNnhJcTlxLzJOeWgrVmhyNzBqSHZYZEh1SXJjcTdWM1E4NzNuaWxQd0pScjJSVStRZjJ4SW5sWklIbkYvalNaZjRMMzNBeWJvOEpZcVZOTEgrK3h2VEYxSmNidm9JQWpZREhCeWVzSkI0ZEhPNC9sWFd2NE4yUWZHZVBZSWlDOTNRVGJWbUdUQ3JVMklPOUx2UHNFUUUxeUprQStOMjlySzd5M3VyekZPZjNHYzI1MDdSeEZZYlF6WG9IU1hKTWxXUGRjVmErQUZhS2RiZUE1UEttTEc2OUphdHJJVnlLRTVnM25WVUVFSThmYlN5TCtOK3Z6ejhuUG9EOCs0M3pJdVZtbW5hMlRkdG5hUzl3ek1aaDc0NUgzSHZlWEpyUGpBdy92K3ljUCs3VlN4ZHI5MGxwNlppYy9JWmlvQU5taUU3b045aStFOTZDZGxaYjdNbS9XU2dpeElQdzJXLzkzY0YvMGR6c1FNVEdVaml3QnQ4eG45NnNhT040ekhOOXFmbXFHYmFjNFZ6Rk9odUV0MHJRdndMalhJRHk3SHlmVzhtdk9oWUlhRUpDZmlRVVcvY2tzNWxOT0pWTGFRcndCdnVWZ0ZOK3ByKzB5VEtkMHFNZ0ZWL3VoamJnVGVrK2w1MXRvak84aDI5ZEtvb0hVdHk2TFYvTG1oYWd0WFNPcnNqZ3VDQUpDTGNJTXV5MGJ4NDA4WUhzTHRkU2N1TnE5R3d2MkMzbWhMeUUwRHp5OXM4WSswSVQzZlRkUzlWb1l3NnYxV0lWelF2V2FVR2xlbnkzZzRNcjFSU291VVozak9kaDY1MVJGc3Rna3YyTVdoS0NiUDNOUktQQlc3MWpPU1ZiSUVhNktBbUZWZlFJZzBnbXgydm42azJOWlVyRU5XUUVSTTJEUkNTYmdYRVMwSVpueC9mNnlwZ1RGWlc2NHhybllTVkdrdXBpTDRydXB6Ui8zcGo1aDh5bjFRRnhBM01rUzdDZStKM1hUcW1kM20rUnVvQitkcTBIaS9wRmNJeDRyd3N2MzU1eTdHcWY0dVhOVHZycFo5UmcycXhuWEpnaGwrK1pOVEZadEhPTTVwd0xOMFg5aHp2WUQ0czRmcXJkL21XakZGNGcrMXhPOXFDSCsvRGNVYldqeVRtclZRUm9SVGhmSGZkYVlDSDVTOW5mUUNUQVRvYlllOWlqZmhrVCtOcU14OEp3NWJSa0VKSElSZGJGVjJVL2ZLRTlJUkNQcmp0RmQvcHFtUlBrTjc1UFU0YlRYTDMrbkplSGxtcmExZnE2alZsMnJTamk0ZmsyclVraTRXbEQ0eTBtVWhaSzQ2ZXRIeGNxdjRMdUtnZ05GNFFSTEFwNnEyRTFKYllBSWRZcUFvNkc5eWNRblpwakx1MWlnQWs4ZHhjRk9ORUdSeFp6TGQzaEhhSzEyWGZnVzZmYnNUeEdjdUxWZkZYcTY4ZjFNR0U3L2dpUy9MQjRCV01QUURic0pGWm5LY0xIQXZhTjM5a1NVNGFGeWI5SUkzcnNrcXVEeElGSkUvRkd3aDBxODBDR3ZzaXJQQVNaTTlMQ1UreWpNeE13WXZsd2lwUGhEOFBFMXFLc1ZoRE1nbjFyS0h4S0JLOUtmV2RndmllMW12Q1JpNEVpVitJRG0rZFNHZHF5QTcvNHo1a3VHZ3lmUDNsL2FBeTNCc1RrSTZKTXhLSWtqbFlSSkNrSmtwcTdrM0lpTkJVakkraU9pSXNBTnM1TWxMWEVIYWlmbk1YMm9FcndvNTY1T2NudThXbjZoTDlNTkdKRzVtdlhHb0Q5TE9PYW0wRStaaTVXc25YdUNRK2RZNUh5ZGs1eXRaZUMxQ0ZqV3BXY0lGZjJENUQ4MTdKWjdpbnZDMWdxZWRvNk83VFB3WXU2czRoaVJ1RE1UREhRRzYrVm9odU52aFdQM2RsTTB1KzE3dy9ERzJNTjVuenJEYTg5SC9EQ083Z3NGRWV0Nzg4SGJldElTOEJkMFQ4bjdaSE1jLzVsZzNweHhSTzlNdm9tOXVOZnIxS1RucVVIdlU5ay84bDMrQTdtcWl0eGd5VmNNU0Q3UDFOR09jQklMcWNON3FhbHpDWjZmWmlwc0xRbjRrMFBBeGttUVZ5ZWNQb3lmT0Q4WDZ4czZFN2p5VHRtZVZ0ejNhc3pqK1VEWld3TnRSWGlMSWQ5MHNQVHgxZ3JSNmx3TWtIRHpDb2xwcktGbkJNZGtzcVE5d0R5Qk9xamxPd01OUkYrZGNJSnRwdTlnbTlJZWxYcHRxTmhlWEowVGdMeHAyNVkwZ2trWUZNU0pNZzR0eUtIaE1Vd0JVekVWSWs4WHNlMXRXYnEySnZ0Y3JiMFpzZnVYQitNTjVja2svYmRsTVplYUluUzVUV2ZpZ3NTMkE0WStnTG8raU5vMXRPbXpwN1NPVUZpUmE2NEszMWZxRldVQ0xhaTFLWXUxUE1hdnFQVkgrYk51Slo5SHc3ajJkazlVUlc0aDR4M08rOUdML2xOTWZUZHNyK1p1cEdGN0xabjY4V1JORDBzdDQ2dW9laGZhenROYjN5dnpRajBGcmlIWEVFaWk0a3RCNVRsemNhWXZ4OUkwSFd2dzNjaFlsbnhVVzM5WUZzV01HTGNKWUJyU0RscElZdUpLUnpRTXgzdG4ycTNrSXIvVHMzK2ZQL0c4TGhmNE5jV01mSGQ0VnNPNzFTdjlNdDNzWDJhUG16TnhNRTlQdWJKWUdHcjk4VExybHNXUnB1c3ZXek0xYXNRa0Iza2o5M2IzbUFzTmpCdXhOdDZiN29rdU1ZN3Z3NzNmd0Z5c0ZPQyt4eGZ3V2RGc1J4Y1BRejFCaTl2MjUvNTlWdklRY3Y1VlhJWTAzcnVEZFJOeDU4T0M4TjJBNytyeC9oYkhLT2EwekFWdDh0MERxYjJDUDhvd2ZnUkR1THpQczI2U2F3QjIzQXJGclhNSDAxQzc1dzN2TXpwM2FJcjNtTERqZWtXT0grQ0Joem9xNFdIcXJKeTIwQ244bHZGQ3Qwd0QrbjNyOEduQk9lcmlybXk5MDZySllWbnRqMHJqMkRQR3JhcjYxcFVhSWpzdTQ3ZWdYTGl4MDliV3MxQnMyWWFGNW4xM09jbDRickJQMVQxQkxLdmZYZCtGM0RCYTQzTzdrdmZER21pSjIvc2F2SFFWNXY0SzMyYi92SStDOXRFRHJ6YjJxUXAxVW9aTnliRElVeHhIcFE5ZnhURllJeTl4bFp1a0tMVE1hdGljeTJjOGxLR3BveGkwTXI2RUoxZzQyQkx3VnpiRFdSRjlKY2d4VFhnZm1YeUN4eU1tdkVwUVM0K0dQZUVacnhuNjk4empVY3ZFOW9pSXdsZndyQUVPdFFxdlYzOHY1QkdPUDV0eVJHMnpta1ZKSXdIYlB2eTVnaXhlM1AxbFdNd0JGWUhUY3R4OVF6emhqR3J4RkxsT3Nubm41dndwUmRIOHZSTjJtSDVCQmFjbDYxSFBORGVRcVpPZWJ0YVBqR09mMnR5RDllYzB0dXVSWlRTMEg2THF1NkdIU3BqZUlzY216YXU2b2JheWRNVG5QUFFrcDFOVlE2dU5BeUI0dHVwYStwL1lvOXdncHFIK0lPVzhxQlFzcnRlenpNNWI0T0IvK2ZMZXE0cCtwZHM5TW1ZQmQ0VGplR1U5TkxCZnFYYUsyQkNsRGZ3V0owL3FnaStjMVUyZWF2V280ZlVoVy9veHlldUE4MldlNHlsd1JXVHI3QUNjR3RNV2VsVjczZGZKbkJOckNEQTN4RXJVaVFzLzJyZHh2K1pXRC9PYStUdzNkU3pzbS81ZWEzbXVKM2p4UGRsSDdueFAzbkdCZStybWJ6MUpUQzFlYTMwQ2d3bnJlU1oxVDI0TDlldnptK1M2VHRQNXBJaWhJem11TE5jMzJwbUFIeGRhS3JhRGM5Qk1Janh5akF2dHRwNE03VU9hVUlGVHRHTDRSVnZ2Y0pZeCtwU2VUc1pQUGIrSE83cW1veU8yVEYzSmF1cEZqYTRDNTdXZjcxa1pGMHdzUzZTMmRnZWJYT0k1SVQwYk1OWUI5aGR1K3BhMXVGb0tmREN6MnZvcC9kTDlsUGFyakNmeGtuTWgzejgraTZsZU5jRWVYWWxmZ085V3kzaVM4cmpXMXMxcnowSzAvUzc2bkwvR2g3U3l1ZFBRait6bmN5QjdSN29DdWZBQ3o4ZHRidm1xZWltcEUyKzludEFtZW1xQWN3SnMxSUxxU0JidlFadERuTVRtdlladEFQYnZnSGNwanhtLzBKOFo3eDNvU2ZuaWZRTjBZZjZFL1lod3RLd2MvbDdmdzhmUGJldGpiaDVwc1ZXWnkvN0l1V3ZpUnk5dGhlTG9XZHlacmJFQ1p4cjBhYmtzMXVmeDJtSjluL002bUV5U1Q2aFJiMm5veDlYcysyL281eENNV3ZybDV4MEl2Z3U1R0JXNVVZMzNmNkhEM0lSdjRVTmNCOWM0TVZNOHh0amZaQndlVkgrTGNhR3ZBWi9KYXkxUElqVTlocGxtL1gyTFNZMTdwVnhlbEU5cjcvRmFPdXdWT0tnbHpsK0lvRVc3WS9wM2JscC9QdDNQRDVmMk5oNzQzVmZWV09QTEdGSkluYllGTlVmYXg3N3lDRllWdE1yeCtBQm5PNGt4YVoyUDRyVWtGSmpwbDYrUC9Ibld4NzNKaTNFZERQVzk1NnJTU3FIdlByOXVjS2hqSHdydldVWER1Zm9ueEM3amp0dFdrVE8vN1N2ZjU1TkhKMC9Ta3JMUFRMVUZBKytVblg5YXJ0c1BLMzNsaXo0YzVzOFFMQXRvQjQ5Mlh4dHoxY1c4MzlmOXkzN1Q5bmIzZEh1YTROZHpQMHZEdnNuM0wrcngzcnA4bHJ0Q2xzaDBsL3BOZmJsYjUySDY2RGtmK1NEL2p1WnVNLzdTaWpWYjB1eGplYWNTMTJaYnhmNWR3clNqd1hlajJGWjVJS1RZRDNDajlSZjZjRFg3TzI1cG5WQmJBZjFHdWNaUmhwRlMycU9sSzNYWGY4S2FoeHp1aDlZN2lmWEpXaWMrTnVoTHNqNS9LK3h5VGppQkhqdExRcWU4djFXcjh4d2Z3a1kyeEV6VTVSZXEwNitTc0xHc3N4NHI5MXJRWDFZYjh3Yk1jSXgwMXZOT3VGT3N2VWM1VS9LZVVZRXp3K1BXNVgxa2xXUHpxcm0reC9jSFBaT0JnQllTT3QyT2hmLzhYbmpRSG0xY1IrcXVnUzlNUHhLK3hZRzNjVkpoNzRHV1liK0IzazkxRG5oWTA2NE5wN1RmNDJuekJUbmZCdU5INTZKV3RlODNxSmtWZTFvYTFseHE5Y01RZkV5ZTQvMml1c2hQanE2cU91SG50WWJZZDBGZUg5SWViR05NTU9FRGErOE1OS2JqMWNRbnFGMjdhWmliaWMwNzNOZ2ZqNSsxQjFjU2R4UWoveEcvUVZ3TUJOOEpWZDhNajZqSVU0VDNZdEpYd2JTMnNyRmZBUmY4b1k2ZkxjYU8xRzI3cWNBNy9KR2pQRU43V2ZKU3ArM1c5N1ZyYUJjelAyUVJmbWdjWnJheExjWmFKL2gzbVJzaGdWNVBZOXpLNXRjMDUyaDJ2emltckljckEzc1A5L29sL3NLWGNYYmhjMzB3SDkyQWQ2QmNOMVo4QjNBMVdoV1c4VVlPOXd0c1d5MnVsNnArMUVxOGlrK3d0RnhzNngwMDdBa2JUK2Q4SitEZ09ZRGpDVFRGdU1RMGxKdFlxanJ2OGFiT3dhMGFXSm1EZ0I5WDlQWGQ1Ujc0cE1iTVBRNzlHL296NTF4R1VLY1pSbGZ2NDZLbnBjQnZBSmc5Nk9lU0FGdERzTzFGTFAvdFdzNEU3eE1lMzAwdFVkbERqNGMrSVRVdVlwZFN5eGh6enVEVE9qYTFjSEcwVHR0QTE0ZmdsZHkybGppNm1HSzdWT1FsWWpsV3hrbGM0SnNCTFFmaXA1R2VxOXN4allMd1BHTjlneGtmWEtpdEhMNnpzdlVqK3N5Y3ovSkM5ZXQvVThaN05tY1llS0tua1ZxRFVkWS9jcWJMNEplNFBYbnhkQWVYbVBGVmtwcndaN1d1TXI2cUw4cjVqUGZBaldtb3lLcmtXdnN6T2ZQeTJsdFRqc0ZDVGJxWVV6emQxNTZuTlQvSjN6dVNXcVhSM3FhY3F5MTVvUG8yVC8wZ01rOTR5NUFydGVOLzFnSi8xZ0ovMWdKLzFnSi8xZ0ovMWdKLzFnSi8xZ0svdEJaWXBSZHhKVzlFYWpKWjdtMW5GYmxQREdWbFM0aW5tbXBiMENFdThBUExVamVzazY5MHNJOEkrUmJHazBMc2xSdUMvdWNYK2t1VXMvZjVBK3UwVDQ4dDROa1oxc3VjQ2hTUGx2Mkc0Z0RCVGlQcm5yWnRpVmVmOXFEam1LTDM1ZllxZGl2NXlwcnZhMUJuMDQ5YnAxWStya2xQMXdmNEN4dXNQY1luWEpGencyTldVY2RUdDQ2dVFZN21hM0p6Q2pKMTRJdHVYRnVneHhWc0tJd0hqa2tKSjZYT29XRVA5a3prRE1hb3hGbFRmNjJTWEZyR0FTNnNISjVMYklOd2pkSDRpdkU5WDhUN2dQdVZ5R2NWMStPY2tITHRmRTI5SnROcC9hSzZGWXpiRjUzcjA1cngwQk5HbjQvMm54YmozYnlPUXZNcGRmc25hRjhxNFNzbDh5WFRJaWptUDZyaTJwb2FFRFZxN0sxODMvbUU1cmxuakpIVlZ6cTFjZjZpZHJKMHRiZVlDdEJybk9XN2RIWHQ4SVRMMU9ybG1sS1pob2VrWUIvdW5XbUF3THQ2MnRUdzFYQjgwdDBOK2M3ZWs0QnZJYzMxb3RjNDdrK0dIK1ZCcXprdnEzalo3bzN6cmJyR2tPTGlpNS9kTzA4enJmK3lSakh4V1lpdWRVbm52NisremxNaE5uVUZPY1Nmd1g1MTRyVEhMZmw1Y3BBbHdNcjdaaHRpU2VaM0U4NzV3U1czSHUzaDhHWHBpTHpCWmMvM3VhNi9aYWcrMURTbVJQTjZpUGRFYWJ5eGpORkc0VHJBZjFEbVQrQkE1Lzkxd0pWMTVIdnVsb3lWUVBQM2srL3lRRTA5aHBVWVpQclk1NTl6WnBUM1VCWDlKc2J2OFJvSXYvMlliUDcvMy83MXkzOS9pK3h3OGUzM2IrNjdGLzhhTDk3M2didkkvL2pueVY1RXlmc3UvR2V3K2I4dUN0eTF2OW5GaXlDS0V6dkMzNmQyaUw3OThzMnpFL3ZiNzkrRzAxYlNDOFdEcmVXRkkxa1NEN1lPQmZvZEpPbWowYzQrK2FkaGlQYkR0bm5zaFlSc1YrNlBPYmV0N2gwdHYzbVZFT1RRaFBzMkgxd0l4Z1RmQ1R1UVlDOEpvcGVKamhPTDEzYkRNT0hNVUlOZ0VnZGo1TnFGZXh5WWgrRktQZzFYVHk5WmNpUVFWZzRPUUhoL2p3MUtUczZrbllaUlRpZzlqTFkra0doRldvTFAyNHVnSVFnV2h0Vlc5cDd4OUwxSVFIM3grNEFKMExGRkxheXdvMnp4M2JTWXNCaE9DOElMMURpQzBObnpaam5oajF1VFQyU25yWjJzZVE0V28rY0RvemF0K08xTVFwbHdneXNkT1RjVTQzdGp3Q1luTnZpZWZ2VGQxV1pwa25OdjROeDYrVDVjZnJ3SHc5UXZFR2xDZzFtK1FkSjNtRndtY05ET2s3UjB3bmRqVCtjSzR2ZXRwUjJOOXc0U2ZDQTFBY0YySUwvWmxZQTdJVFNLdnBRRS8yWVUvSk50TkxjQzQ5dlhPRytDWStlZG4zMStZNE5NWkdsN2N2ak94RFNBWkdqSEZ1Z3d6QXFNVis3NW5GQ2s5bjBYalZNdUVBdkVqamg0RnBPY1dDTmJBNEoxNVRrZzhVK3Z6KzdMVzRtK014QTI1cXpQRE5IS2xyVEVMQ1JPbkxhQW5MVTRtV3JtYVE3aVA1eGZNdkxYU0R6eC9HdVIrVGZOQ2RJWWlMVDBmYkdBVU5wQTd4WldCTitWMEIzUy9icUZTVUdZOS9QekVBRjZ0TE11Q3VCQWhua3llUjg1ZXA4bGY3WkVMQnFjYitSRW1kZ0tFLzVrQ1lDcmp0aWNrTnFsSldKTXZndkMrU3loYVBHZDdTSUVRVHJ5WGlqNTVwa1FEaFFUS1lpSUNzR1FJc25WNHJJdWRyQ2pDSVZ5N05SSDREUkdUb2krUTdFTENFYTA2MklCZlk0MDIrbWQwRGx0bHZaQWJibUQwZmRoMm8yd3c1bnRFZng0NytnYzU0U290WmgycWJBRENqd2l6cjIzSkkyMzlNUGU1VkUwMUdsaERKcnl0TlNhZG4xWFdpZDBMSFl3cHRGbzUraVRWUTY4dWhMQVZ6aFIxTzYrZkpUa0RteHhqd0lCTW1MS1RIaW5PQTl5QWp0UkVlZmNwQWdZWS9PR3pZMHpVc2Ryd2Ewd0k0a3hoU1NHZ1lqVG9nQWhITWdSa0hTV0VCb0lleHljWjhRdUVnTGlhYmV0Qlk2T1drV0JjK3dVTzllditVd0VoQ2hacTBHQW45ZVRJSUxpQkVJbHFkVk1KMDJNVG1qdFh3Tmg0dzNVZzN2YTdJZTh0L1Y2bmZmWHdXaG42NDk3ays4bWpxSHRiRVB0d0R5S3NQMVZPQnhNdVdsM2JSa1djbnJkazYyN0NRMDhXdGhKQmRJUVhqellVdzdQTjU0UXBYUjNidHBKck42WWt2aHhRSEIvQ2FLcVNMQktPY25tRlZ0elArRTN5SDJMOCtEUkNrWE9HV0FuTWVsZSsvNTJ3NnMySXdMaWVZT3ZaWXdoMFZJaU42NEV3OVpvZG1Xa3VJWEc2dHBCMmozQ3lQN2xlWW5ERG50RUZyaFIzM0RyUkJvaUpKMStUalpMeUNsWVFBQkVOMjRCREpDSi93SG9xSXR0NWQ0TmhKMWxlTWdOS0VDRWtYUXhRYWZEZllJb1NzQVU1MkpZNHNHVmpsc0NldXpFaXlrakRnVlNrTDNidnRsb2ZFYnVKbk9qdzhjQkZLYXU3dDNCNUV1QU9oTnlyakt4VWhIb0tWRy9ueVNYQ1ZGTGdSUzFPT2VVOXFnSXBGMFM4UlVMdjRleHBTUHM1eUpZeDczRDVYWDY5OFUrQzAzUUZDalBCRDZ4NzhqQUJLajFXUUl2NmkrOTFDZnF1LzB1V1hFVUF0UHc0YnNzZHNva2ZkTk9Uc1JYSk9XcklKejh5b1RPdlVKSW5XUU9TK1oralozSWt2aE1FUFJFL2FHMUJ5UktKZUhRSFVtQUVpSUdITlBJb2lmTWNzRk9JREROazZBb2NzSXVFS2phK2dOYlF4UmdVaUFob1NKc2NyKzdjd2JyT3dBM0Nsb3h4czlNcUFnSDkrNUEyTHVSK2lWekVZK2RKNkVkSmJ0cjJ1Q0YzTFlLb2hNWlVmSmdkSG9OSHZjVHBEMVBXOXFjZ05QTG53MDVRZEQ2eTUzY2h3SlFSVkVuQXpveGYzK041NXVKOTYxb0RlTnNHNU5ZSG96M1paRW5FTFE4MlVRd2JldmRKOGM2VzIvejQraExFcjlYeVF5eGo3ZTF6bk1XTjV1TmNxQXBLNXhoSHdxSTFVK2pwYVlwSTBZMmJVNkZ3TlBINzBERURYT09DREF4Y1d5d0UxSVZrYm5DT2VUWmtDT1pPMGNYV3poT2NkTmxaRVRrUFFMWjU3cWY2Q1I1aFczTUQyeHpKbFBPSm5abnN4bHljVEpFajkzeTUvSDJKWGdzSkxhdU45RXduN041TVZQTnhFOVpBaGZHSnllem5ZMVNta3d6TXFHNHRhVmJ2cWNmcXdBTytKeUNvNHZmSGY1aE9UL2RMeXc3dXZoUUlBL21SalA1NVlzYTFSNkdPdVN5VWlmVVdwWXhTckFQWWVzMFhxd0F4d3luT1ZIL2F5QWtuakZ1NVVUNWZzc2JQQkZSR1JLTEZlWVg4WlBNdG9Kb2tkNTNCcU5xY2pwc3Y2ZkMwZE9yd1N6bmlWVFRVTEZkUHIzMHZBVzluMTloL25HZHA3ZDB0SmZGMXZ0THIrc1k2NmRmNVZUd1hvTDEvYmsxVUpBbjBSaHdWZEcwUXVmRWEvQjBHa21UcHNLcUxSWXZrSDNCMzN1cEVKcUdUUGF5SW1FYUlVbFptandlZjZVQU10WFdWY1ViYlBzc1NleTQ2ZFBHNnEyeEQ0a3NQVG5KUGIvOVFzQXpDZXhkZzlIeVJXcHRodzBFTzhkL2QvczNGWGFlemdWQTJNbWJkQndPUzQvWGtBMCtvcngwOU83T2sveFRFUXhWV2NSK0hoMnMzbUg1T2dEaXhlVTRiSDNjWHFMNENHVEdKMGFTckxZZHJiVlcwdlVkOGtVbWlGMUpuQk9haGhaN3o1dmxxUGQwa251YjVVdnc5RWREMHNiTTcyR2lIV1piMlR1QmdCWUQ4TVZQVk9BQjloY3JSTHpGeEU0R1FQSlUxYVNoYWYxR2R2STR1aXUwOFhld2t3M0hhRERtQURoalZJdXUxWDJQTWdnc0htRWNMUDBZbmhlWWh0UE5yOE5lMXg4YVcyR29VWDgvWFM1ZnVEaDVXVDNHdzlMKzNYcC9NZUxXaitra2Vya2pKRXlhQ2RWcWNhMFBpSlRNZVczbGhscHJodU9Fbkd6V0w1QmlicG00ajhzWGZ0TVdmQUs4aHdJZEVkRGd0UTdlcHpWdS9HTXlIeityMm5obXRCSlIxN3FLMmlPQ0NoUE5teG5jV0p4d2lxaUpYV0hTR290emJ2eGoydEtzSWZsTkZjZzE4Nm1jd1pxZVR4SFZGbnFiQllmcy9ITnVyTXhhblI5YXZ6dFU1dy9VSnh2N3czQ2NlcjA3TVNiMVZaam9jNFAxazQ1bjkrYlptVWhCVHRxKzBkUFc3aFpKdS9MMDd4TGhMc2NUdDhuRDZiem8zMm5FcjlYRU5kNjdBeVF3d3VQNnBJRGw0OEN2R0NpUXMyR2t3eUNpUWNpL0FiaERnRVJFWkJqSE1iWk82aS91SFhIRnVvMVlqbzUydHM1eHpteXpISDJtV1l1TVIvOTZYdkx1V01BeDJJZUFwZ2lwais4cGNyTzRFSWpaejNKc3JPN1FRVjVhczJHWHhNdWZpb3RyQ1JVV3dCeHpxUnZiK3ZnZWtDVGJoMVZKZ3dhYXI4aVowWE50SGI0emNmamoxbXl2bDZZaEhCd2N6NmVrUVpJMXVlYTVUWFJpOTQ3bkgvR0J5SHVBV2t4SmFLMDg1ckpJOWkvc3U1bzYyZzE3aE1BRGo1RVhhbFZDOHpSWHJWSnhaU0UyOVV5dysrUkozUU1JM2tEek50UTVXcmFrM1FTNFdIb0h6K1diK2FUNzQveVV5S0pDeE1RKzBVQm1GY2JmRGJzdEJweHZRQnlhejZHQnNvZDZGS25uYlJ6K3VBWnhuMmhkdU01RDZYMVJBYjJOYWR6ZWl6eWUxUG5vT1ZBbVVEQ0FHQ2RtUUR4c0w2a0FWVWpFV2lySU5lODJhaGRJQnA1ck45ZUpCV0tDVXRQL0dkSHltWUMwRnJ1OGh1ZDZldnVlYXpiTWxmZU1wdVRteFdPelBMYVo3OUVRaTFGZ2UrRTNSS3k0NmoyU01mTjlsclBBUG93ODBGSjcrdE5IK1BQMi9veE10RUVETjJ2cWdweHdhT3NlNTRiWnU4aHRJQ1VjSU8rT05uNGFveXhQZkR2MzFTeC8vRm5DMlZ4UWR2em1oTWRPUTcvKytmeDRRZ0FNNitMVk10UzIwMWJlMmY1SkNDUE9HakdyQkxqYU10NlAxaFR3REEyM2xzUkJYWTdXeHVCdmsrL3UzTGFXV0lhQ1kzM3lmYUZHQk9NMzJQbzF5VzBEaCsvR2xpN3U3alRMSHJ5R3BDY1RUdEFLOWRYbnVZajNWa1NBMWJ5NXRIUnhaWitUbVVuZEZFaGxxc0hVVk1TOHM3S21EOHNKMlZlSVgwS0VUQm5oNzg3aE82aEpIbWcwTS84RDhwWmk0clNwb0NJRDJEN1BEeU9wQlhOb3RQeDQzdkZGTE9kd25GbjNrZjc5cnFjZCtqbjMyMmg2T1AyWXJ1L21kb0NzU2UrY3F2TmVWOGk0aThmU1prSnNCd21PQXVKalh4YUZ2ZHRXSXpmVVp2UDVvWmhmck1yVGtQVTdFRUJFSE1jMVZrL1lPOWkya2ZxSmIvSmo1TUxuRDNoTkprN2JJdUlrSUp5czdxMU1RRmRObmZaVHhWNTMyejluMzFzNlY5bW9lYmF2OGFQRFY0cmxpZzlUQ3JTV0s4UTFxd1d1YjY4QlIwSW5yOGRsZ2x1ZTFFMXNmWFJINkNmSFh6YTAxMHBtSTNEOG1kWGhPNXlqS3pnZTJGc0I0STZ3dmZiZGxCRmVaTGlTcW5kNmtwLzdNZGlzWjVrSVZWTGJsWk03RXIrMmlURFU2Q1JYMWUyWXFHbm5kWExYcm0yZEVDV2Uzdm91UC9lL1NHeXFUbU5vczdpUHhMbjB2Tk1pbVFsckhpVTRIQ2ZVMm5mVyszZjREWTYvMnBwdkFVNU1qQ2hPUXBsdzgySmVjbWxKODBUdHo4bTdnK01LMXlMN0ZXMUNQMVExaW1ibm5LUlFmMWhiV3JldlRqdWExamVUMTk3Rm5DS2lTQ243L3NCRU8veWlDSHV4VHNLd09XNEtJbU5iUzIvaysvSjNSVCt2NENnbVU4NDJ0RGd4MHM3VFdZMXovVFdFRnh4eTlHNjZhQzUrbFRodHBWUHdLUkpMNTZBbVhzZXZxTmdQcHBhdTRqRXUrUlhuN3c3V09KdUxGK0lDVDZuS3J4dmwvdjhEYWs2VVVDeWY1K05aUDUzcGExSXI2bnZieitUdFI5Tld4OUJpa3E4UGZHZUlPSWZWemQrNFpLeHlxbWZQSHUvNkdEV3dSWmR6aWVUZHdmYWJXWFBUdkNCRzRwMVlvMDBXNTBvRXcxKzdzWkRpZS9DK01pRWkvT0EvMkVRazZ1Qkk0c3E2S3JyUkJMY3h1ZHZ3V1JJekJTelU5cTQ0NlZmRXRISlBLQktBTk1zN1ZBcGtDMjlGY2hFaWZLK2xGcSt0Z1RpSzVWZ0paalFuRS82SUVCUEJPdUk5a1FtU0VjR1NubmZLQmFzZmx0UEtQRWVSckFLd21EN0V1bVZjd2U1TG1tMnZOcGdSWExVYldXaG9aR0xBQ1JHWFZrK3ZnZEJ5SXczZHlTTmxUVmNOYzBqc3VDSWhIaU1ncEhaRlFHU01iOXJjR2o2WU9MQWJyWmsrL3lYN1dPTm12anRDdWZqZEZodjZDQ0hrMG0xcmVDL3ozZlNKR3owTFl4c3dEay9IMGQvQTdtYkVtdk1hSktGWGlDdFpjKytFUC9wdWU1VEg3NE5pajBZbU9CTzVhWTVSWWNTa2plTDYxZnpVekZibVlzN0Q4SmJ3OCtSTGNnVWVFekZhTmR2SHpzU1BLTDQ2Kyt3cW5yZ0JOcVE5WE1tNzBheS9rL3Q1a3pzVm9qOFJvdDMrMG8yMG5VTjZPY29DVjd5R1hHaWtWazhGSXN3bS90RnA5UGYzajdJK3ZxS1BOSnE1dXpGWnEyd000eEttckpySS9lQ0dXbWdieTg5Z2NTZ09vcnkrRjZlbmVOUytnOG1wbDB1K0kwSlp4SkpWRVJnM2l4VXBjZmsycjYxcGE3bm5ROTJPNVlhdWlYTytRRDhYeVMyL3dEd21HSG53OTdNK29FS1A1cFQ0dHdXeWNYSWNIdTlvdExUMDQ4a3l2STFsNEhQZjNudk8vYjZpU0FPdGxjT2FHUUk1eEJGaE93aWZ6MG5OMkNZRWFxMlAxZzJyaERlclNOZUhSWUx0cDArUVUxNGpMbDNWcnFVVnlVVXpNVnVhWS9GTlBxdEhSSXpzMWRJbmhXdE9TRXo0ZEovNElyZHZhRWZtMHZpMndIQmQ0cGRTRHVhcFlyMUJ2MjkwblJ3cEp5ajVrcDRBTVNmMnRFSVVPNE1TU2RYVzVPZDR2dzF0UThFK1NiN1dwS0pZSGVtYk03RXZXeUJPb3VTU1BzenpWRUJXYUVHZm5xbGJJRFpPOGhrUHl4bmZpVy9qWS9QNDNXM2xRdVZ1V3p1d25xVGJCQjIxNjBFWjhVZEQzMFhJQ0VQeVhNVE9wS1F6NTZRaUN2ZzJLTVYrTzgxZjdPckVqMmQ5Q3Y4ajZwMGxjYzZHTWJ0YXlJbWRpVldTK1FqRXBFelVZMW5vVVNFWUdpZlVjTHhWUmFTL3ZTUURFOVlPWUh6QTc0RytZcGNJdThRVTc5RUNiRW9XczFBUmEwazh1STE2TU16VEZ4SEtsakJsVFVsbExkSTd4bnF4Z2VSemROcnNoeTFGbTdRU1VTTng4ZGxuM2NsRVUrVmhJSWltUHQ1VWpMRmZXai9RWTFsZUgxQXY2UWtuSnkwUjBLeWdCNFQzZlNKWU92bWYxNDh3R0oxa1Vadk9la0xiTnRRTllHOGpiV1h6V292T05laUxKelllc0NWNExXOCtFUXVTOThnbEpld3N0Z05HR1RQN3gwdXZDMzB2Yi9vWmxuYTYyYitsZDdHMEtPdFRhU2pvbytxZHRTdDF0MDVVSUFFajQ1UEZOdlBUaU9idHRIUVlDSE5xTzBrc1dkVlBZSXlXRTUzekYyRjNKNHVqUnZIa2VOWlAvKzU1QklmMmlaTTZoOS95QmtKcGZqbHRQSy9HcWFXcjBIZHY2c2RUZGE2Y2trOGFHbktqOWNmams1RGN6eHVaZjR2SjgrTnFtQXJlUzdway9TNUxZN3JaVnN5dHZjZDNLZ2hZcitSL0NRbGxZUjhoSkw1cy95YUNhbmt0K1FOOVUrZDFuSWoxUnplYVk2dlIxd2pYRlBIbVgxMjcrelJXak9Bd3lYdEkwQUt2U2MyYkdTM3hlZExTWm5PdU8xUTE5R002cDdpZ3Ztak11ZTVNblkrbnFxYVdNZTkzZUR1S2N5YXpuOUt4UTg4M1ZlZWVNbXM5eE5uNXRmRnNPdSsrR3B6Nk5tMXByNnczRm5oa29zbU80R3VFbldVQWwwVGk4T3JXQ2xFV2Z6S00vLytZSEpXRUdzOGREUjlUcU9sbXRoem1BM3pYY3RJOHRoa1NYTWRVWFkrV285UG85RnFSSjJGNDhRdTdYMXlERUk5Yyt1WERMeWI4UC9NM1dxTi9XdzlCMWk5OE13OXdGa3ZjL0YzSlRueWlmOTNsazYwcldzZ05VYmlvTDBoeHAyOUdtTms4T21paGx0cTYxU253WENTMjdxWDB1WEpjTU1VbkVxeHdVV3lua0lQTEJCa0pQdHRodUFPbzdYWjNnQ3ViQ3RwOHZXWTFlTmFuUSt0N3gzV0ZxRU5SZUI2UGYreEEvR0J4MEFNUkNGTkw1L1plUnBKdWJTMzl1SllsTVNUNGZsTGpMandmeFN2Z3VDYm56Q2oyRlN3R0U0SlBHcWg3Si8wNDVybnlIWDhnbjNybTl6SkNWWXBWelBNUnBnRkV5eEN6WmZFK2lONEJsdU9RNVFXdXJSbm1iL1JjMzViRTB3djFPeGlmd3N2MEtWU0NwOUozT1luMitvcVBWdmF0em5OekZKTjU4Z3g4WHdya25RQWpNTWh3S2xmdE9jUGZLYW00TVkzUmh1THdWazViNkVDY08xMHZsY0JjeXJydnU2bFAvZlp5RDg3TDFLMGFZN3duNGJoaTdiUkp6dzRsRXo2eHo0YmhMVXd4aXhtZW92STlRTjUzS3crT2o3bFAxMTFiMHlmL2Jmb1VLVHc1cjVLNnl4K0R3N0wwRGtqK2RhdGN2cmZ6L0RxK1JpbjNtdGxCWTFUOGZGZHByMjdNQjNMUGE3aEhob0dFc2VyMXUzTFBqUXJYaUpSVWVQelJFNHJ2cVNBNldEMW5DaVR0RUwvU09ST1FQcFlKRTQ4OXd4OFF2QS9ocTlQV3I0VTk4a2JPaTlTcEdUWWx6K1BWZjdkUnRnYkorNFVjSG9qRXpDNis3NW1oZkxGK25ycHZOK3czdHBWek1uYlpjNXpQZzR5bzh4b1hIYXNuWE8xZDZnWTAvbHVydkxZamRYM2lmMXp1d1ZmRkdRbmZFY2xaK2tXOGo4cy9NdHYvbnZFaUZiR2ZqQ01KeUZJN3lMdHVrekpNQVNIQ0hYTnVwQUNubUJscUlTR1dCMTR4bG0rRkhKTVRqcmZPTmN4N2pmNFBVMWZYK0wzY3JHdGR5V2xha2dxOXZZV2NwanpqeHZOWEpMek5VY0dIbHpLQmE5aHpNejgzRUpUYjhUYkZZcmNuVU0rZ3R0d25QY1Y1bjB5aGZnajhVUDhmZTMvV3BhaVM3by9qNzJWZjkrb05tTmEvN0x2RUZOUlVxdFdVNmVhN0NNZ3RwcUIyT2NKWjU3My9Wend4RURnUWtHbjE2WE4rZGJIWHFwMlpva0xFRTgvd0dWRExnbnAveHN4bUtya2ZkWEpaUFE3NytpNXc3Z3VxTjlUZ0l1ZXdRNDI4V3NQVnJmbFR5WkR4enYwYlVBMFFvaW5IK3VpMjVydkRkbVRHVEJNUGhIMkxucEVGdUgzZ3VvRTRPWjNaOWUvWGpYQytNcUZyT0ZkRll6SzdUZkhQUFBiUVBsdzhNSzNNYzYwTjZNeWswQXZGNy8wVDEwWHZYK1VxbVZZY21zWXljTTVidWZIQkRhNkJacHc4WjdoRm9KL0tNZHdrVCtPOGlHRXVQQWRxWGtSNmk1SjZFWXp4eUJrRTNNc1ZyUVZoUGI4N05zUUJaRlp6VzV2Z3ZKdjBqdXBpc1g4YlJUL0dLTHJwMm56ak9NQ1NJUkxicHlWRHhyQ2xKMTZtSDN6SFhvWFphY0Z3WXRWMUd6OEhNOUI1ZnNENnUrWjIwczlyNEZoaFp6NWd0UzVONTBCN2FVbDFVYmZYT1UwazF5SXB6ZUNoL2hyNHpubGY3Sys1YUNvSldwUkU0MDZkTVhOb21SbFFJNE9WQ3QzVEw1c00xY0t1ZnY3YWtaT3Nmb1h4VjEyRFg1TFhnODY1NUxQV01RNXFob0dzSFJOYncxTmdHbzI1U1hJK1F5Y0x6VGhHNnpHclovbCtCNE1kNTJuaE8wWUczUFlsTVJCZ1oxTmdHcG8vMDl0UUc1amZBV2ZFK2hvK3pONU9KZjBQeGwvSCtRTXlrNC8zMlltYXVJSlJ2RVptN3FSSElETW93WHYxZC96NEhUOSt4NDk2OFNOTTdiVGhmSDNtTzU2QWgvNEVMdjE1SXpmZElycXZncjRyek94SlhTTDBWWGp0QmhoamZUU2J0M3NqcGEyL3plZUh4NWlwQy90ZHdnWEFOV3ZnMHJtTVViTnVhRDY3djZWZGwvcnVNRUVwWUF6Mkh1aWdnazRuUEYvMk85RU1oMkJObUxFMXhiUEp1SnVhUjdDd0YvV2Z3Ty9DTVUrVmNWY2JtT0xIZ1dZZjNscCs0L21vZk9ZblhIdFpOaEFTYXdLY3crTGFhYVlrUDZiZHpvL0pYRFZHM0V3TzVtZTh6aXl3TkhNd013cVh1TDRLT1lZUlg0dndyK3duejFGUENNeUtDS2JNbStrYkhPZWw1NXNaWlo0elRjaThpTmU2YklhM3dtY0FyWGxCTnd1bDlwWnF4MGh5ZDN5dGRpTGo1a21Oakpxdlo4NmpEZGZEdUFKUFIvN3VBWGpxWDZKZlhEWWpaSDNSTFR4amVpMVdQL2xPTy9iU3hnYjFYYyt4ZnZyTzFBNEJTOGwwazR6RE85V3ZBdjM3TDJvTGM4eFlVNjJFQW10V21qRUp1azk2cmJsbEF4eGU1Tmg2WXp4TzMwNG1ybWlnNlcvRE5SaGRpbnJTQkU5TDgxbVVmZ2NlaTZmWmVhajVLcEladE5IblRmdXhLZExPTzlTS2ttb0RTVDFGcmVIZWN5ZmZ5T3h0dm9mNTh1UWg5NHIwWlExbWVqNkU5VGR4R3hvYTlzaTlta09mMEU5Q29zV3RsMmZWdENab1RhNW41UlBwdVk5akVjd1ljTTNBKy9LU21DUm9yb0ZIeGNnRjNiYkg5RXhNSTQ4TVN3VXRoWmFWUnM2NThacDd1M1VOY3M5RVRiQWRZUDliay9KYTQ5cm1NbjBHZjR2U0pNZHIrTkc0Z0NhNUVqRzNiRzZVU1Y4bjdNdHpqUCtmZWkwVVBFalRPS0MwbzdCNStYdHFKR2c5elNKSElkNGhkTytOWEg3TlY2a0I2cEthRnNNTWhNZnhGdlJNVzFPYzE4cjJicjMxVk1NTWRTVGdPeVF6Z2dwellYMko2MEw4ckJxY1gxdDhCb0UrU01uejRlNnNaRTZ3Qm9hSWo2bkFiNUcvUTBzZGRMSGVaMlMyKzl1WDRkL3N5M0F4WjJpZ0dWbWViNVI3d2J6bTR5YWJWenFIT0xlYzVoVkdtM2h0VUI3dGVTZnJCVXZ6MEthYXR1TDM2eWR2RWNSR0FmZlZIeDZqMUQ0UWppL0pyWEhlNzV2Smdjd2NPeW5UN21mM2d1MFI4TEhxRDQvSVBKTWMzWjFTM2NYaEVUd0FuSWp3cVlWWktoaGVPdTIxWDZsQnJNZENYK2orR2Rtdlg0dDZhL3ZnbStmRTc0SGhwbUxYNG5YZXZOL2R5R212a0dtdkpscU1ZNmpnc2NibnN3TDNzRFJmakNQVDJDRk4zdU1KemVRUVpwSzVRcFArRHZEYkxSVTVkaVkzTDYvU1Y3dXIxeVB5QVhpUDBOUE9hdGlhVnB0cGMyNk5vZEJhN1dyL2picmNhMlAzVG5vbUJCTUF1dGYwL05FU3BWcWpvYW1tVDEwT1dFbkhUZ25Uemc2WmR0YThGMXZ5Q2hWNlVkRXhUUGM3cEJrcnRwN0N0UTNhVzhBNU1PM01jNmZIY0NsYkwwMTZOOUJUM2t0TnJEL1pheHgwU1kvM0YxMzdJTlVHLytLMXFkNzN0MXBtKzgzTTgydWNsOFc1Q1Qxc1NkMDJvcldydktjcjlPZ2YyTE9sT21HN1d6SHprZk4yVXROTU04OXA1N1JmT1E5cXJJUHJmWWh6OU9rOFRJMERqaW40Y3dwNGFWcmI0TDNrSnlnbC9wK29OU2lkbS9LOVJlb0FqL0NRSlhuNDUrcWJodjJxQXAvNHlHZFNadzdTU0MrZ2ROOWwvYnJybm5JNTN3Ry95Z2c4VUJrUGZVci9QUVRmU29yclBmaW1yZmp1Y0UvNGQxSU53eWIzUGZNZFkvVmU5eDVWNmlHWHJwbkxQTFNhZjA0eWgzdDcrRFBsR0owZjlXTnJBNDVOcmJtV1V0SnVyZm83eVV4cmY3RkdYeXZpTW5uMnN0NXdaVTBzcmcwakMxT2pmYnMrNmh5WWgvVjk3S0ZzaG53TDMxVmN0OUJRYW9QMk8raWU5OGQwTnRBNUFNZWpwUVBudk9oN2NNeGwxZHJMYWQxQ3VZVkpQdWdaazlsTW54VWVqZmYzUS8yNXNMN3pYRXV4KzhNWXJhMXQ0VWZkUE01STV6UVY1NVZRUjhEbllYNE4wV1ZQZmFrcjRoa0ZHUGYxOElobStoR0JSaEh6Q3dYTzh3RzFwaHZmSFJ5a1o1TXgzUkI5aS9nWUFlOEIrQmtibjNQRmNDMWxaNmlmUUYvRks2OEJVdDg1azhPZ3F3L0o4ekpFZlpxZktPMjAwSko0WXBLNUd0UGhuelB1a2RnLzFPZTkxWUpvWW9ubkpmRXJwbHF3MFBlVjRRT2E5MU9iMWxnRlZ2NlhyQmVHWFo5UnIyWXpWcEZqZ042RzU1QjdJSHlHQmVtVjRacVRhQUQ1THQ2YjUzeGdHa3ZnbDVMN1cxcERJM21kTmllYUxPRFh6TGlzd0hzQXZnV0p4Ykx6OGFKM05jNnMzSHQ2NEZsMTlOWkVWODN2UlFsSzdheU9wK1NubjRzMkpENSt6clRQZEU2NERncmdBK3hEeEhROHlyNzM2L0xmWDJLUitUNG5QVnZBWnc4Qnl6cm8yeWVaOWdUcC8vakhzbzdiYVJFNDNtS1VGcjdQbzdSMGo0aTNaY3ZPUXZBb1A3Y0hMejFjZnkrNU4zRVg4bmtsY3NlSDBybWk3cC9jV2Z2ZXZZZnIvcGlkYm4wL2tvY3huVkRCejcvaVdSRWVQdkNUeUpraWFKTnhIRC9FUUZQc3N5Y0gvRE9VV2szaVJhWG5UUlB2bTBZZU9FSis1TG5XWjNwVlVyOHJJVmNrL1R4OFpxK0J2M2NLMDg0NlRJMDl2Z2VCTTE0RWxJc09YRnA4VDlJcDFWRnVyem5tZ2w2TGNLMm9UN3ZXcHZpUnAzV1k4VE5OT1BkcXJHTkR6NUEyVlQzTnp2QmE4U2syTDNEOHJaZVYzb1BjVzlDZk5OcUVNNUxnM0NONTcrTjFBbGc5NG0yUDF6bGcrZFhFYzlwYmxFWTVuWnN3LzNuZy9jbHdQUU9LU1lpME9LR1lCTUZQbTJQZXdlTUEzMFB3TWpkN0M3OWx4emoyUnFhTlB4TSs1MnFkemY2TWUvUG5nVWw4VjZqbW1laFZ6K3V6K2pHZDhSd2h0bk9QZk45UlQxRi8xVENtOTA3akQ2bis1aGF0Qkk2MXpKT3p6TEhXUi9hVzZxYXlmOFBjNHEvUnl6WjZUY28vaytya05LeHI3M09pWkp3Vjdzbk9kVExFR0RycWt0d054eXU3UDFSeHZKNm14aTdVNXJ1QndUVkNaYzhpUVd0N0wvdHNvOW56a3J6SFFOcG5HcXo4R1BXdFpDQzlwbTZqZEg5QXJlandjQ3hONDNzTnVSdkI5Wlp5MU9RdzZGa3hjdXpkUk9NWXZDMWE2aW5Tdmg5OE40NlJxKy84V2ZzRGFjcHhvaGw3M3ptLzFNR2dYdWtrVm5wV1hNN2xualpselNmMTNseHU0M1l2Wm5qT1BZMkIxYjlHMmVyUDEyNk1Kak0xNEsreGQvdlMvMmR0OEt4MWxON2VLZlFLdGcvYk16Vm14S1FIZWFmM1ZsVnZGem12ck5iT3E3Z2FvNW5POHBxcXY0RzFXSUh0azJzMDFzV3hYbk81QWM4M2N0UTQ3S28vZlRmSksrYnRGWjlUNnYydzkyN2lNa0RudnQzTWoyL0Z0Ukp4RFJtQWx2OE5UejR5ZTJXYWkzQ2VVZ3poYXlXZWx2cjVBWGJjOUhGOWM3K1hXcHZ6QnVmTVB1dzN4Ukh4MTRtNnlxQkhUWFF1UVB2NlFManF4ZDlTZkJCZWU4Q25yNk5CUnpRcTYrS3Vra05VMHpkRW5vL3FIOHpuc0xGSEUvTkhaSHJ0MUg4SW1SM1Y3NEd1bWViYmVuL1FLM1FGSXkwK0FqZkFVU3YzdDlBYjN1TG5NdWpyYTFlYnFzaDlmZ3hlMnBSZzdtOTRuRXk3Rnp5S1B1bXJnTVlmenFrRUxnWERwbkFzY205NzlOYmp3Nk44SGVyMEphN1hzOUJMS0hBemNRUWFrOFQ3dzArTkxlcmJXVTAvSzNtdjFvekJNNlFaemtyZkVOM0xKQi8wckkzdldEOGg3KzJDbHZVcGhQN0hhVEhCZThZaC81NjNvbTFrV2h1b1hlUWVGQ2IxVVgwUTl0N2E0dnF6cVM1M1VNd3N4UDdZQ2NjK2Y2WXZmU2VLMGZKL0RJdVpvNWFkZVpvdDE1RzlONXVoUElwNWFtdUJhL0dlQVltamdyNXNvUm1FYTZvRDg4T1VQRU91ZVVYajdjNTNqRlVvNnN0bzUxVUR2NGNHK2t4RzVtdTIwdkI1enoxM3VQWkxtTjZTZGczRkl3MFRUN08zVWVIOVI4N1F4ZVpCT0FDQ1o1UFAwbjhoUjdsQlRVUHpRZWFuS08zZDFlTXNzK3NXdm9mU09yMDU5eXI5ekQyZXAzWXF6QXVVd0V3eXY2dWVQSGVvQUU2R1kwTWlvbS9SbWg0UmNHUFkzT1JVaTZPRzk4Zk10SGZ3V2pvSGhOa29lVjlSSzRMdHN4MW9hdlQydzdmVjVQaTJNcXlwREp2VEhDdFJxeTc4Skc5RE1uT3JoWG5sdWRKOWpiQmtkZDlmbEp4ckZmNmpjSTVVL0o0OFk3dUluZmYvZGhxSGFaVEk2cFVxdkFmczUvbjVHTGFzNGJTK0h5LzRkYitablR4VWtwNklvYU05THQ3ckc2WEdoNmZacDZnSGNYQ01XbGJPTlFxMWVPdHA5elg1S1E5cEplanYwSDVuY29nY094OTl5WitaYVVtUytYVURYMmF1a2Z4V3hodVhmTWE4NHN5S21SYk1xTkJEdnUveEtPcWNFTTVHb2ZIc2pyK2kxU0xxd2RUMnJKMldQazlTT3E4dVBKZEZ6UVYrZm55WkE5UUVlM1NqZmdHUElZUDdaUlIxclpta3Q3NUxRTFEyTDNuT0Q4cnBpN1hUVkVlYXI0SFpsZjkxb1NkLzM4OVBVb09ST1hFQVBERmNreE9jRTJDaitpdW15MTE4QnR1R09vbXRlM3VPWTBBbnBicEx2R1o4WUQ3emdiUXpjRkllZTI0QXh2WVhuRWRFbzhYVE9wVzhoODlmTy9tSTdLR0tUSGt2K3hQWHJva2Z2WTRWTTFMdmwvZFlrZGNkZ0tlMUh0SmEzOEo3aS9FK2t6cVlUTnBQT0R3Nmo2dkwrMitZNTlUUVV2N1VkWEdlR0NNSHNHMTFuajgrZjhqTU5qVjI4NFo2QzUvUk9yaFI2OGNoOUVxbWdFVW5tbGxFVTVUN3owRnRiQ1VSZmswYWNXMnBrUEg3Wk5yWXRPNGhXbDVFVHd1MW9pUmNuZ1RmTDVoMy9TVm9sUjZScEYvVHBEOHNubTBSZU9vTmF1QzFyLzFad3JTandjeVJ6TmkzWG90Z1ZiMjF2VVg0L2l6Qkp3LzJHWjN6VWJ6V2VldWw0NGZ2aitMN0RNZElzMkprenIvMnZWWVNmMXIyN0l2N3VLc1RINFRudlBKbmF1OFgxQzc1dTJzcHZxUGV6NVdyUGZ6YVlXdWFvSGtwWnlZNEZPTEpScSt2WE16dFQ5SmMrWktIdy9JWmltWEpvdFRPUjQrdHVlcGkzaWxHZlM3NUc2SVoveEN0QmlIUHdybkpqd2R4dkFQWDRyMHIzNW5PbU5kMTAxenUzbldZZjRmZ0FaY1Z2Nk8relJJUEt2WWY1N3JiMXZTTjgzUkVyVTM4ZmUwWXpmUTBURHQ3bXJzUmJDdmdTSks5NXc3YkQ4emhhdkk3N3ZyTGJqbWZUL1NWNWhncGZHYm9SeWttL3hON0hucTRiNS9hNzFEcms3MU9jdXozMUNoNC9xWi9qQURMa3VCbnN3MDF6bTlONm55UFQyRWptMkltYXVvTDFlR3JqR2IwWHRicFhVdlBXbnkrVzBwejNZQXpycEV1T08rZ25aS2lsazAxVXpobjlCUTV3MTNnV2h2QTZRcTFzR3l0bzB6ZklhMjk5bDN3dmR1R0ZiWHdMK2ZDVi9vTDNwMGpnVzQwYURRVHZjVldZSDVmb0ZaMG9McStkWHZ1TlhyQVNzMjRwakRmd2RkSDlIenIzeittdDJaTHp2MEdNek9SMDlKUTM2UWVId2J3TVVLUDkwR3p2dDhhWGJJNTRaZjluZG52dkdJK2xMeWJTVTR4NFJyU3ppcnpUbStTRTlTZTNUVHR6WmhHWHFlV2JIanVKdTk5UFVZcHdjaC9KbStZdXZISmM5b3J6eG51cUQ4OTBTbkNaN0VMdkFybW84UHZ2VWY4azJ2bDJjZzhINlBXZUJHbG5WMUVkWVpRcHEvRHROTnFrR3N2a2RZQjNXbHBIdUp1UDNVZjVscnlyYVFmUVA2L3BJMkFIT0I2NWxHWHJhOTVvZEhjZjNCTldROVhSajFVa204UHloY2VwdGsxNkJaYUFRMWpZUVBkZ2RMY09QT2NKK0p0c0pCNXNOM3M0VDRndHRYU2VwSHlVV1Y0Rlkvd29QWUl4N3JaYVJIMDdiM25QTzBKVDlkWUlwZ3gySHZrR05sOW5mUWF6L0crejhIWFBHcnIrYytlYm5ud1BzYUxWby9EbHRWQ3JlSHFKaWFEclF1WTA3UlB0NzJBTHpndG9yNEJZUFppSEpjQlcwT3g3U0tXLy9WK1RWcjRGaVBnZU5qTTI1YkVwZFRPSStkODM1KzVKcmVqRmk2T3ptbHIzM09HVitwYktuTFVPRXlUYjJWZEl0cGpYVk5OWWtGdkJyd2NTTDFCT0ZmM3VhTkwzL0dQb2VCaFJQVGdRQ3Z0NEduSnp2L0ttaS82UXJYbmYzT21lMlp6RER6MWJKM21oV1puMlpkQi9PNkRmaFNIOStOb29WZEpac0wvSGcvaStuSCtBMm5xQ1ptMjRqdFRtZGJhcjhScFBjYm5WK3dwNGhydS9yeVF6ZncyU0R1dlFrbC9PTktJNW1yVTFSWFAyYk04Q05aSkJENlFpZko3RnZoN0Z2aDdGdmg3RnZoN0Z2aDdGdmg3RnZoN0Z2anZtd1hhRXIrSTJ6N3B3ak5KUUx1ODBIeGwvckE3d28yeXdGZGU4Q1U4K29zYS9VcnpqUFBlUENwMFVraThBbDBJYS9QQWZJbHA5bjVtbjNhWnJ5aXZIM3NNNjlWYlVEd2E5eDZsT01BVGp0TSszdHVuV2xwdWxJT09hNHJKNDgvenZuVjRlRjRFMmk3MkxuRGFkWEtqUnB5dVQrZ1hOdGg3VkU5WU1tUEI5MHd5eDRQWkZQUm9IdE9ieTN6SEFNM3o1ck1GOGpwaHY4TDk4Q0YyVHFnMnpRbk9UTjg1NTh6SGptclcxTjZydEpmR05NQVhudGJaSXllaFdtTVU4OHYwbmkvci9SbmdmcmZ3TTFrdDViU3AxczZENWpVUSs4RTc5ZC9sVzE3L1dyWDBYRy80b0xQWExVK0xPZnQrVkFkWHJIZUxPY3FjOWZucjhTY29MNVhxbFJMdVp1RXBVUFEvcEhYdHY5R1h2TTVlNjl1NTcweTdEVHpFN1ZDelY1UDFhZ0ZjWTZhSFl4b3IzK3dRTGROMFVuaEt1ZHpEWTRsenVDQmpIaUR3ckY1cjVHcTRQam1pWmVlQVd0TWt6R0NHdDhhMWZxUVo3WkYyM3FGN2VaeGNCNjJtTHJwRWw2M3FQbGYrcnBISGQ5bkRtY1Exd0ZjTVRGVU5XMXc3cFBlV2pCZklOSmErY3lKOVIzZXlRRTRuajdyUHlyaXJmd1I0M1RnVzFJYzhseVk2OHRkNmVaU1g0YzMwbmU5T3IzbmN6UCtaK3o3Yml1ZUFmL2VCYUsrMzk1NDd4ZkU0ZisxRzc2QnBrSlExRWQ3ejU5MDRqenRsdllQSitwV2VJNnduLzJPcEsrSGFwcjBBSGVJdTllRXUvOXdaRnJ3b01SZGltaDM1WnZIZVVsNy8rTysvL2RjZjZ5QjkvK01mZjRRL285MmZ1L2VmeDJYNFh2emo3M253dnQ3L1BLUi9YMjcrM3lMWXY1K0NiUGYzTEVpVFAvNzJSeFRzZ3ovKzhjZG9wdXk3cVhFS2JNNG93Q3ZsRkRpQU9EaEFWRnFQRDBFZTU2TTBPWTVhM3JtYmd1dld0MEdQTXJuc1lySTlOZTAwY05yVWJXVmJxRXpCRHRXSk0remxDaWwzNVBlK1poOUdLU2dETENNbjJZRlNPYnkzOEJuNzNtbjBNY2hISDgrdkhJa2w3S3d3YXd0SzBPMXZubU1mSXZ5MForMHRPbTJCeVFNN3k0d3kxTEpQUDBySzBaZC92K0hPY1d3M2VwcWgrRTUwREZPeDA2Q0lqZ24wdTdGN0ZlSHN1TVZWRnN6ek5teE5SNkErdk5UNzdITy80YWhFZDFsb250VXdOWGFsNzNWaXF5bzUrQzE3NTdtRGJ3TlR2TGFlZTFvSEtnbEFtYm5XeVhNc01rbnZzL3ZYcHQ5RHVYTFZnZ21ETzN3aEU5TTIvNzZqbWY2dlVPc2M1dmpadld3V296WHJucmRGdGdseFR1Y1pGSDh1RnRLbVJSZnN6aWxTOFI2RVhYeDkzY25Geis5RVJHVVJySzBqU3ZRWVZJRUU1VEN1Wm5mak03UEpYK1BQWFZJMXMzQW1XQ2lJdUpiaU9lcUpYNU5Vajk4R3ZkSm5ZTjhEVUhBME1yRFBwWTBkWXhlYWNUem1FY2JhK0k0cW9EYUJjWG1ZMlByUS9yRGVQQzFPa05Ncm5jVFhVMHUraHRqVWNoeTQwK1N0ZDdhRTlWWEtvaXNaVDJZNXBseEY1cm9xWVQxak1pdXVnejgzamkvY0FZbG5YS205b2k1RGUwOVU2QlRWNzB5bTlNSGRCS2liNUswVFdIOGpuUXQ4eWxnYjFMSjNQbEZXeHo5akU2dzFTcE52NE81Tm4wR0p5WTJyWU9qWVFkVUQ2QzJteEVIVlJWNXZLMWl0Y0FZRlhZQkIzejVBbDFDTERvRzdGVlhEYmxZMGJ3NVU3RnVVK3NjZlMzMFQ5YWVuTU44Y1IxcTBqYnJ0bnovNlkrTGtnck45MXo0RTdyUTkwa2o4RFp5aFNsd21PaXZmOVJQVTdlU0JFKzVwcHFqZ3p3TXVXSnB4Q21ZcXVSZE9tOFR5ckwzM3U1WjRjcjAyNjBiZFUyS3ZxNGFvUXl6bGlHUDZIbHo1cExRT0NxWFArY3ArczdzaUU1bXBybkduMGN4MzRmYzRydC91TWhsRWFUQmNNN1czNU9DbmRzYVVOcWdhS25Wd2FxK1ljeE9kdE80Q2ZOYVFrMzhQcWh2YzZRY21rc2ViNzluakx1dExmNmFyb1VtbXo3Zi85bEpwNnVaNnR5Z2o4dUNuMzc4TnpGaUorbnIrWS9uOTZHdUpNa3AzVDJIVzNxS3M4NEUwZFIvaE03Ni9PbEwzamEyM3RzRkJmYVJOa3lpMWQ2T1d0ZlV6bFU0dndaRkREZFA1MFhQMTdjakI2ODJIRGlBK2kwYXB1aHEwY0d5MTg1R0R6OHRibVZ4MTVTRmtidDhhWmJpUXJldUpkMk5hY0Q5R0ptL2d5Q3V3UjMzWEF2UVB6ZEs0TXNrVTV3bHVGTjlDZHNnWm8xeFp0bUFuNTdVcm5RclZSVjIvdW00R0dUTFpPOXhSbHpoSkJFNWJCVFZjZDdvUkZGdmhmT091eExCdWhZbDY0YUNYRDh6ekVXZjRxRFZZb05SdStlNkFvU3pZT2N5VVo2cFZsb3JZeVIybHdyNitJKzdBblFQcXI1ajZaa3dtSk5iZHJ2Q0ZRbHBtdlkyL2dMeVpKc2kwNGI3UHpjNHVjS3dxZGFyVWMrMWQ5TEpaVEtscmMxM2tRcFVLTEwwVzNrOFRwSjIzWG11MThGejloSWlpbGFqVUlyZ0dKVG43N1BnTWcrZERGYkZJcCtuN3duTnd2ZzVxa3FVOGIyQ1F5b3E1UzQrNitqZlB3V2VlSFhNVmtQdnJqeUt1b09Od0dQVDFuUWVmQnliME9hamxaSXdGekdLMXZiK0xvbkhhS25xNzcrcFVmWitmOXdOalNGVEN2OFMrTCs1L21IWVVwZ2JUZ0lWZnJLSCs4QmlaZElLM3BJaUZUSS9SZWlXOHoxUHBlUWtvcC90N1NDTXFuY3d0bktBNmVqdWNZMFJtc2lPc2pRU20xMUVYOHBqVWd3NmpCS0ZUNlFaUXNMa2JJT2pZVkowb0pxYkpHdWNkZkpwR0p5U0ZHMWJKS1RibjNjcjc2Sk90cjdXUFJBRTFPUXhNWTRWYXVrTFhuNmdpOGhBWE5WSFIvMDFyNzk2YnVuOWV2aDdVWWtpc2ZrdHRKZEk2V2FBeWQzZDRicGRJR0VsM3NKUGhQZURUOHd3UVQ4NlU1Q0kwcm5Kbll1YmVsSjNvendxME83MS9PQTdVUW1kNmFlZUk0MFdGSyt0SDJHL0s4ckFtdGpCNW5haTZqV3R0MnRsT21YUHpCWnZzR0VMbmZTcnRabE1YbVlPbnpRK0QzcEFxK3hvcUlncDZDVk5jUUdubklHR1JYQ3JWYWc5QjYzZWZGKzlkOVdma0RQRWFUbUEvdUg2TXpHUkZGTERidVp5NVFtdml0ODBDdVREUll3cnJNWEk2S2xHMFpoM09aM1g4b3U5aERiM0lYS3d1dTIyR2dtdlRNRnVzM1dXTXhqTlFCQ1hxb3FueTUxOEcvYmU2TzdDZnYrZTkzYmlsYklmZGNGc3hJUlY3VnczWFQrbTFCTTFoa2hvZXh5TndrcHZwRTlTeUZMODFUT2FxTVJiWm1iSXBOTjIvSjNCeEFRVyt5UUpwYmU3NDV6bldoKy9xQ2tHaURoUGtkRFNxRG5mQU9SZlNiT1pnc0FyVHpra3lLZDFHMVN5WkxhZy9TcDNZMVBpOVZ5Z2tXeC9qUjdvVnhPODkydWxlUGxlcm05ZHdHTG03QjV6ek5teE45b1hpNmZTSW5PU2pRbW1SSzdSTDNEcHVJTVZZak1EUGl0Y0loOGhSbDc0N2dLNTJtTm80Ti92dzNESExoVmUrNDhlUmMxWmt6elRNbnM4amlGblBHVlVLSjdGTFlOZVMzS0dKTXVlNEVwMkE4MldtS3YvamJWVVoxd0tudlVXdXZmK3hmRDQvU08xelZ3ZVowd2hWVHE3TEVEOGltcHloZDQ3K1VvOEhaanVKc3Z2Ny9RZjh6VGxHYWFSNlRwUU0rdFBZei9DOUhTeG1jOHNlUVYxdmJVZ2RORTFHODZsQm5oMjhUbnd2T0s4b0NuQW5RK3J3YS9iR1pCSnMybjlOZS9PRGJVL04wZHZpYWswUlZjb3grLzJPcWFaNXJvZ0VLYjVYVWRlTlFlVTFjR1RPeDVjeG90Sko1d1Rxbys0UTE2bGtxckxxN1oxRVJTUDcrMkZpMHYrblN0TEQ1NGNnanZlK294N0Q5YXF4K2loeU90bTdpT1p5N0QxcTRiTy9SbDRoT1EvbXFiM0M5N2lVVjF3OU81K3VGMWlMVitwTzQxVzBiZkpzcXRYQUc2R2tyaFNjbzlUWUJkQ0hrWis5bzVuQXJsa3lkT013SVQwSVlIUVY2L3hsZmg2djFDM0pNNmI5UUtiU3Y3WjNrQzlwOXM1Zlhreng4dDcraDYwaW9scSsyVGhaTzNKeVdHcy9YOTg2NkcwZXpWMW45V2QxamtINjlzM1dFcnlHeG43amc3TXRDalc0ZFppeHFXaHlFS2Vrb05SZkM5bEJlMXo5OFdIUUl5NUlKSDlJb0djZG11Y1l6cVZycGJDRExQNEwvUktsMGxua2hzdHp0VHI4NURGdThnSUN1eUhxUnVwUThpYWl1NG56VUJKU0J5aTBuaDVaYjRYMEJibWF3MmVVTUNHZTR6T1J6UkdJWXR3RXJ3M2UreC8wRWxtZUlLS0ZvWS9uT2JqV3hia3NRVi9pMnI0VzJxTU9NdmdhRFhBS1U1dWdQMmVxeXR3WVJnNXg5d2p6elNMcUQ5V0tIbEV4SVcrb1VNeGVKeklTT1FPVXhKVVRNTDhxWW02ZEhHeXFyWnJzbWJQMUVBWlBZK1JGbFZQQnR3djBCVEJ5QjMxTHhXZVo1NDRYMXR2ejZjMVp3Wm9jdituLzgzR1hNNXZ0RnpsTCt3YjdpNkdyNXRiT0EyZHhWcitUV1F0WGRLYUtmOFBXdU9qWk1tWjQ5dlIvd0JIL1djQURQRFZrOXBmVkoybHZudi9zSXAra0tHS0JxU0Rwc1ZqWlV6YjY2SjFIUzNEdTIxTGtJVGdCaFJwUk9vQmVRdG9HNTcreXd1Zys4VjA5cCtvL25JbmNLRCtxZE9QK3o4aVArTng3S2VaSXZkYm9nN0FwK0Qzc0NuTWJzeWQzZk84UEV6OU5aQzU0V2VTYzRSNzR6amtkcFdvY21kYkdkOGVib2RxbSszdFgzdC91N2pSNnNUcjM5M1l0TnZiWFdNWjNtTVJYK1pqSkhlUHcrVjY4WjFjSEpIdUY2d280WkFhMGJncWNOdlNrUSsxKzdWU1hBVnpIMWEwbVM1ajFoZk41aGZMSmpYdFhldDJGZXdhdmowTkZjTTNnamlLZGpOM2IrL2sweDVpc3VRUExGL3Z1Y3ViYi81WllYUWNSWCswSUxHV1hWQ3RZN0MvWFRkTVorK2RpNFVVdm1xbkNBSDVMeVBGSWpwdEhybjVDclNIMFZKbnpIK3pEZSs3MHJCL2REZVBBTlBMWG9pOU4zMmUxK0t0L1dneWNPQTZ6bU1jNnh2amtTUFRaYXYyWnp6NGh5aXhzWHFEZ3ZDdnN3OXdjeHgzb0lVVm1qTTgrd01iY1doc3MzeHBteHNaenh4dWVkOUdaMit0TS8vNVg5L25POTd2NkxOdmhhU1BMRi9uM0Y4Nmc0bnh1MmFmUTdHUkVDVUYwTVFRYzVPdjlzK1I1ZmVjK2J3Zjk4L2RCOS9iM0c2MTUzbkgxMmUrNzR4VjUvczM0ZDE5SjQwYnN2WmxqRXNkam9nUVJpek9pVU9QNGhKL2NHYm1rWW9ocjlFNFdkV20vNTU3cUFjWGJrcjVpNFRUcXBYWktjVHc0LzBrRGQ1Z0Roc214amlpMXR1aVdhM3dOOXBYblRGZDQ3emZBbitoTUpWNm93d1p2cWpYL2tlai9uQ2RrbGxLb1RZQktJSnpIWE5GcXFROHJHRGFsbkpEMXlGQkpJYXpVM3dCMkcycFp5Y0N3WnpQU3o4dXBTOFJYVk9nWkJtWDFFTFdUbm5FS3pmTVdNSVhBRGg2dVNtcjhGOG9VVmZjUHgyeWNDeEJNNG9tNmpObzRKMjdqdUlKelo3b1doZHpTQXVVbXdIKzR6NGRCai9lVDdzKzNnZkVNZU1qTWgzMlBjMGptRG1PM21mTW9VOFlZZGZVY1p0U21sWGt1emwwNWxnMi85OCtCYVJ6dUsrSFVkVSt6NHRBMGxvRnozdFp3WEw4eGN6ZE9ualBjSW5CcjVPNnBwUCtMM3o4MUFPOG1QQWV5bmlpMlJwSS9iOEJKbWFsUndUMkQyVG1zNTNmSFZncWxmbG5mWGNZU2FUNC9ydVVLQ0RscFo5VlV2ZU5oYmp5bWZZZ2NSVm8vc1hOQzhuYzEzSGNVVVhYdk1mMUtobU5wdURiZkN2eExYQ2pyOEgxNnk3M2k0RHYyQ2pBYnp0UENhdzBUVDZKc3hIQWh2c3oxb09iNnUrNkZNd1ZLSEN2c3pLZktqeVdudWhKR3UzQ3BLL0NKVVM1bkFKTTZKY1QxM2V4cE1ibDJ3aUFLVU9SOGdqeUxLQytxTStZd0pKdnBodzFWSnlBZmZmazE2aFIxMVQ0K2MrM0lrYmdQZnQ1MXFwWWlMOGxGNytXUjlXdWh4b3o3SmpHeE5Ud0ZwbkZvdXFlbER2KzlUaGFhY1Z4Z1VvcjlEaXc1NTJuaE8wWUdlRS9xVk1SbnVLYWgrVE85VFZ6bnZoTTNiWW9CSktxcXAwV2tKVXBBWXdiRGRPTDhnV0RLVHZnYUIzSzJkelJTMjMrdm9XeWpxM2l2L280ZnYrUEg3L2hSTDM3OFZpT1dPM2p6L1M1UkNybmtOalpRR0duUzQ3L3BodWk3d3dTd1k2REtwT2NNSHhJS3YvTzdvcW9nbnoxbDNMbFU1dkxPWEhvdjZqK2EvNEc2RWxyaUdGenYza3ZYY1g4YUI1cDlnRm40eDRQUE4wTzQ5bElIaC9GYmRTL09ZWEh0TkZPU0g5TnU1OGRrcmhxajdrMGNPS3VwQ0UvUXRmQjFENmdWOGw0Y3ZoWlJscktmUEVjOUlYUE8zTDZaVTk5ZWVyNlpVZVk1MDJTMDFPZENyWHZ3WGZnZVZDMEFhbDVRRmtDcHZhVjhDa251anEvVlRtUnV2NEU3VGRCajF6UDcyemhjRCtNS1pjK0hxUS9YV1g5TWlhUStoNEFxdzNScG53ZFVoT010UEdONkxWWS8rVTRiRkxuOTd0UEN2bFEvdlk5SkJDVWgzNW5hWWJmRWR6cTh6L1RVYzVJZGNDVy95aDFnS2gxTk9RT0Z1Z2ZERDVIY2p1SFRYRXRueXFLakI3bkpSSTR0VXhTOVZxYnEyOG1rNUM3TUZHS0J5N3VLd0VtZnFQTnd2R0w2SFdiSm5tYm5vZWFyU0hKK3NlZE4rN0VwMHM2Z25sZnRTUEpMMVU5Slg5YUFucG1HejJlOC9wbzdmNUI3TldjcWdxbXhSS2JObkVBbzM1VFdCSzNKZ3ZGT1NkODFrZWMzSkJaOTROb0Mxd3lDV2xCbFRHcnU0dEtnWjJJYWVXUllLdkFYVzFZYU9lZkdhKzd0MWpXNlY0N21vTWhLbEtXRnRWYW9qMGw2Si80V3BVa2VtTEwrM1M5MFNlRTg0b2JyeXVDdnUxTFpqbEpqRnpselVUM3VnTktPUXZ0Sm92NEY0Wmt6QlNtWFgxTjIzM0JleWZtZFhPR3JxN2VnWjBxVVhtUjd0Nll5VGkzM1pLN0EvQVhjd2hMWGhWVnF1VGZPcnkwK2cxQWFNbTZzYkZZeWg5NTAyY0gzZnAyaGtiOURTejJKVWp0N256Mkc2L1o3NXQ0d3I3bVlNOVJmSHhmempYSXZtTmQ4QlVmeWt2dUxjOHRwUHFxWXI2RWxjeU03NzJTOVlHa2UyaFJ6SzM2L2Z2SkdGU1VMeDQreVl4QlI3UUpIaGVSQVpvNWM0NFBmQzdaSHFHYkJFWmxua3FNVGZZSjhZQTZQb0JibFJESDB5WVZaNnNBa1dPb3FqanBUSjVVNkxEZFF1L1RXOXNFM3o0bmZzemFlTzFUc1dncHp0NVV2STZlOVFxYTltbHc0VU11ZE82dzRNbzBkMHVROW50Qk1EdFg0eUtiOE1JRnptamYremk5SWErZmdaTE1lQzJkWlcwWE9FRDk3Y0hVdmRKK0tIcUdubmRXd05VM0NHa3FieE1FUGFyV3IvVGNDbDhVaFhsKzdkOUl6SVppQVBvNHY5UHpSRXNXWHFmbGV1SFZVWXhRYksyNENQanhNT3p0azJsbnpYdXlGb3didlJVWEhNTjN2a0dhc3VGTGIyaVlxZTBzUkN5OWJMMDE2TjAxVTNwdjNHdS9yMUR6azJqVWRKVDkvN2JDbHg1NVdRK0c2dVhwMFhkVldvc2QxRDVQVjBJR3hVR0NtUGZvSDltd3BQMkIzSzJZK2N0NU9hcHBwNWpudG5QWXI1MEdOZFhERENUSU9XOU41bUJvSEhGTzQ1dGhNckczd1h2SVRsQUx2QWJEQzRya3AzMXVrRHZDME9FWnBKSGYxL0VSOTA3QmZKWFZvK3RRenFUTUhhY1RaS04xM1diL3VrdzZKK04vRDNIZmFWTVUzT2ZnbU9DbnNBNmNkUjZiTVhhS2hRcnBqck43cjNxTktqWkRTTlhNWkg2SDU1eVJ6dUxlSFAxT08wZmxSUDdZMmNxYXNNZGRTU3ZvaVZYOG5tV250TDlib2EwVmNKczkrSWxXbXJhaUo2L0g1UWYvRlRLcDVUWEtsM0p1YUt1eTZWSDgweHZFZTU1Q2dCZFFmMDlrQTZDN0VnS05waVZ4cGpybDhyZVJwazdxbDBDUHNHWlBaVEo4VmZMK24xNi9QaGZXZDUxcUszUi9HYUcyUnZuVUNQYmZHY1VZNnA2azRyNFE2QWo0UDQwTmNPWW90ZFVVOG93Q3ZUVFR5amlpZGM5d3V6TVJNNDRCYTRHd3BWOUkzQ040NzFPSmo1SndCaDhoY3FraytpbXNwTzBQOUJQb3FYbmtOa1ByT21Sd0dYZUFkMGJ5ZTQ4dXBpdmtKcmtYbWFvV09JRlZmRi91SCtyeTNXdmhwa2lCVFBDOGhkak5kTitqN3l2QUJuM0xGYnFiQndmSGR2MlM5TUJ3OE9iZmlnUm1yeURFT3hCbUMzQVBoTXl4SXJ3dzBMUEQ5eGZWNUhEam5mR0FhUzBGL3JyU0dhcmgvekFrT1hZM2ZaMXpQaHFuWnMxZ3NPeDh2ZWxmanpNcTlwd2VlVlVkdlRiUWsvUjduSUcxcm5JZWZleTdha1BCem5XbmZkOXBKb1NNbWFHVXloZlJ1dTlCeW51RjlJdjc5SlJhWjczUFNzd1Y4OWhDd3JJTytmVUxhazN3djk2QVBMTGpobnhhQjQxMW82NWJ1RWRHcWFObFptTnFIeUR5M0J5ODlYSDh2SS9iWkJOM2Ywcm1pN3AvY1dmdmV2WWZyL3BpZGJuMC9rb2RSRFEzSWJ5ZlNkUWg4UE9KaVE4NFVocVVTY2Z3UUEwMnh6MTdvMFRTSUY1V2NzaWJjc3VhYUxTUS84bHpyTTcwcUtSOWZ5QlZKUHcrZjJXdlFMVDZGYVdjZHBzWWVnZTd5K01KdFNJZSt1cWZoMzdYWGhWc0x1UmJqRFYwNGdLN0RqSjlwd3JsWFl4MGJlb2EwcWVwcGRnWWFEaFNiRnpqKzFzdEs3MEh1cmNzMFpLZUpqK1AyREZ5akU2ODFGYlYvS1paZlRUeW5UUnpGU2x3YndyR1g0WG9HRkpNUWFYRkNNUWxVVTluWVJRWG1IWC9HSEp5dFFDK3Z0L0JiZG94amIyVGErRFBoYzY3VzJlelA2T2VmNlhsZ0VpMUN5anQvd2ZrejZsbUFwMlAxV2YyWVRyNHZqZTJBb1FlTUkzRVBheGpUZTZmeGgyeEdwVzdSU3VBTHl6anhPT2Jndk9OanMzQ1R2VDZ5dC9ISTNVYXZCdnMzekMzK0dyMXNvOWVrL0ROM3R2cHorUHk0dXZZK0owckdXZUhhcmx5clNJeWhveTdKM1hDOHN2dERGY2ZyYVdyc3dIblRzQStCMWo1RzB2MmlKMmh0NzJXZmJUUjdYcEwzR0VqN1RJT1ZINk8rbFF5azE5UnRwbEh4Y0N4TjQzc051UnZCOVpaeTFFc2RaNTJja1VzOVJkcjNnKy9HTVhMMW5UOXJmeUJOT1U0MFkrODc1NWM2R05RTHJZcThXaVBvY2k3M3RCSDBYRXJ1R0JkenVZM2J2WmpoM2RXRVdmMXJsSzMrZk8zR2FESlRBLzRhZTdjdi9YL1dqbDZYcXo4ZHBiZDMwdUwxRDlzejlaemQ5NlF2ZHFQM1ZsVnZGem12ck5iT3E3Z2FvMEpIdWVwdllDMVdZUHRxYWIzVXdyRmU2NU1Bbm0va3FISFlWWC82YnBKWHpOc3JQdWMxaHhoY2ZMb3EyNU43N3lZdVEvOUFMYjNkWUxaNkRQdXJ3dWtWWFBIT29MdFEwdHMxcldOSVpxOGtINlhuS2NVUVZtdFptL1E5cUROVEFEaW5yM0xlNEp6WmgvMm1PQ0wrT2xIUGcram1nNWFSZGZJZHlKbFA3L1BpYnd0K3Z3RjhYMW5jcEdmRzZYM1dSSmZRVXg2a0ljZzFYUnJpcTEvWTZ5NDBEMTZRMlZIOVhodlhxWnB2Ni8xQlQ5QSswT0lqY2FoV0svZTMwQnVtenNINjJ0V21LbktmSDRPWE5wT21EblREYWZlQ1IwRjU5S0RaaDNNcWdVdkJzQ2tjaTl6YkhqMko2Mno5ejE2dkwzRkxzNC8zRWdyY1RCeTVGdGZsOTFOamkvcDJKdEhvcmQrck5XT2N1emJFV1ZFSGZ1Z0xXaHZmc1g1QzN0c0ZEYXRUQ1AyUDAyS0M5NHhEL2oxdlJkdkl0RFpVRXphVDdEblRjNUtkREs5WC95eTB0cmorYktySEZSUXpDN0UvUmp4OVp2clNkNks0dmxicHc3R1lPV3JabWFmWk00NjdiNGh0bjFNZWhhZ3BVOFRSUXFkRzBJWEROZFdCYWNSTG51RWI1YWh6WHdQZk1WWWxueGtOMXo2aTF0TFRnNXdSamN6WGJLWGg4NTU3N25EdGx6Qzk0bWRqZUtSaDRtbjJsbnNGektvMVh6N2hFZ3Q0dHM4NHZUK01vOXlncHFINUlOTzhrUGJ1Nm5HVzJYVkIweHI4aHg3dW5pM2pLMVZ3WklSNXdXZDBFbXR4MVBEK21KbjJEbDVMNTRCTSs1YjBWcmhXQk50bk82S3J1eCsrclNiSHQ1VmgvUUtuN1ZwMTRTZDVHNUtaV3kzTUs4K1Y3cnQzSnF1N3YrdVRjKzMrNzhrNVV2Rjc4b3p0SW5iZS85dHBIS1pSSXF0WHF2QWVzSi9uNTJQWXN1NDduMS9IdWNJN1J5azVuck1lRisvMWpWTGp3OVBzVTlTRE9EaEdMU3RuenBReTUzUEtRMW9KR3JHMDM1a2NJdWUrNjNrOXp4TG1MRXZtMXcyOFNyaE85RnNaYnl4Y2M3N3dpak1yWmxvd295NDRCMWRpazh0NmZzRFpnTE1CM0xuZDhWZTBXa1E5bUc5MWZYZW1wYytUM05MT3ZhVzV3TStQci91SE5NQWUzYWhmQWx5ZlhXZzJrcGxNa3Q3Nkx0VC83NUxuL0tDY1h0Qk9iL1k5ZW53TnpQZ3pXdnJrczNLZGp3dmZFM0U5U21vd01pY09nQ2NHbmxYTUlUdjIrNnNkNVJJV244RzJvVTVpNjk2ZU14ZDUwRjNpTmVNRDg1a1BwSjJCay9KdzkzZlQrZ1huRWRGbzhiUk9KZS9oODlkT1BpSjdxQ0pUM3N2K3hMVnI0a2R2ZVQrb3ZPN2tlMHpRVEJNMXFva1BDdWQ5Sm5Vd21iU2ZjSGgwSGxlWDk5OHd6d0dNV3ZqeDhPdmlQREZHRG1EYjZqeC9mUDZRbVcxcTdPWU45UlkrbzNWd1Uzc1VlaVZUd0tJVHpTeUl2VWZRMFV1VGxRKzFzWlZFK0RWcFZMaGJNMzdmZWxYbnM0cTYzOEJ6REpjbjBaRjg3N254WHppSFFDbjFHSlAwYXhwcmdkT3pMY0xmeVIzVXdHdGZ4ZnBKbUhZMG1EbVNHZnZXYXhHc3FyZTJ0d2pmbitYVFlrWnJURHJubzNpdDg5Wkx4dy9mSDhYM0dZN3JlSkZJdjllS2UzOFV2aEptNThPRFBqUHBFOEN6TCs3anJrNThFSjd6eXArcHZWOVF1K1R2cnFYNGpuby9WNjdjQjFZN2JFMFROQy9sekFTSDRnN1dZY2F1cjF6TTdVL1NYUG1TaDhQeUdZcGx5YUxVemtlUHJibnFZdDRwUm4wdStadE9DNlYyOWhDdEJpSFB3cm5KandkeHZBUFg0cjByMzVuT21OOVEwMXp1M25XNGYrL2FQcUFVOEY5WjhUdlN1K1g2cFpJWWRPSEZRdkY4b3RZbS9yNTJqR1o2R3FhZFBjM2RDTFlWY0NUSjNuT0g3UWZtY0RYNUhUZDZVcVU2eTFDRVhxS0FrY0puaG42VVl2SS9zZWVoaC92MnFmME90VDdaNnlUSGZrK05ndWR2K3NlSStEYmpaN01OTmM1dlRlcDhqMDloSTV0aUptcnFDOVhocTR4bTlGNU9IdUc3QVI2M1NuUGRnRE91a1M0NDc2Q2RrcUtXVFRWVE9HZjBGRG5EWGVCYUc4RHBDcld3YksyalROOGhyYjMyM2NIQ2QrTnRXRkVMLzNJdXZLa2VmYlB4SEFtL2huaFpFTDNGVm1CK1g2QldkS0M2dm5WNzdqVjZ3RXJOdUtaUXZzZms5UkU5My9yM2orbXQyWkp6djhITVRPUzBOTlEzcWNlSEFYeU0wT045MEt6dnQwYVhiRTVJUFZxYXprUDU2L2p2dkdJK2xMeWJTVTR4NGRUUHg4NmI1Z1MxWnpkTmV6TlNMNXBQbmJ2SmUxK1BVVW93OHAvSkc2WnVmUEtjOXNwemhqdWlMVVoxaXZCWjdBS3Znbm1ROFh2dkVTMzRXbmsyTXMvSHFEVmVSR2xuRjFHZElaVHA2ekR0dEJyazJrdWtkVUIzV3BxSHVOdFAzWWM1OFgwcTlBUEkvNWUwRVpBRFhNODg2Z3ArVVV5anVmL2dtckllcmd6aVBYeld4K1FMRDlQc0duUUxyWUNHc2JDQjdrQnBicHg1emhOZ2xXVzZlSGQ2dUErSWJiVzBYcVI4VkJsZXhTTThxRDNDc1c1MldnUjllKzg1VDN2QzB6V1dDR1lNOWg0NVJ2WXU4MmF2ZW83M2ZRNWU2MmdRM1BYNHJLVTk4RVV2bnlvTi9UcytQNWRhUm1STzA3NzVPYTQ0TGFLK0FXRDJZaHlYZDhTbitZb3Y4SHEvSmpYeXNCVWR3M1E2UThEeHNGZDB4a1hpVW1ybmtYTld2dW9YVk5NTGFGTTFoN21MVitwYktuTFVPRXlUYjJWZEl0cGpYVk5OWWtGdmhudnlaNVJ6ZFo4N3V2UWQvMWhvMlRBOU9OQktPM2hhc3ZPL3N1YUx2bER0K2QrYzZaN1pIQU1QZmhwaE9zMEx6YzZ5TDRQNDNRZjlxTUx6VE5DckpEUGhlL1BOVTVoQ25saXBFd1IrRkZTdjZrRngvZ05wNmdtWnR1STdVNW5XMnEvRWFSVXo0SWExd2xTWVNaZDZpcmlHdXo4dlpETy9EZExPSzVsblhhUVJ6ZFdvcXl1ZXMyZDVFS3lUS0xXemdaa292MmVCdjJlQnYyZUJ2MmVCdjJlQnYyZUJ2MmVCdjJlQi83NVpvQzN4aTdpUk01R1pETys5Z1haNW9mbWFlVnE4amFpbldnRCtzNzFDSDNoVzE2ditqUFBlUENwMFVraThBbDBJYS9QQWZJbHA5bjVtbjNicGE0djZzY2V3WHIwRnhhT3g2ek1jNEFuSGFSL3Y3Vk10TFRmS1FjYzF4ZVR4NTNuZk9qdzhMd0p0RjNzWE9PMDZ1VkVqVHRjbjlBc2I3RDJxSnl5WnNlQjdKcG5qd1d3S2VqU1A2YzFsdm1PQTVubnoyUUo1bmJCZjRYNzRFRHNuVkp2bUJHZW03NXh6NW1OSE5XdHE3MVhhUzJNYTRBdFA2K3lSazFDdE1ZcjVaWHJQbC9YK0RIQy94TXRiVmtzNWJhcTE4NkI1RGZOcGZkczhpQmVUN0I5MnJWcDZydGZ4bWV2QUxrK0ZwejNWd1JYcjNXS09NbWQ5L25yOENjcExwWHFsaEx0WmVBb1UvUTlwWFZzdlZ0V1lzZStGYytmMTAzdXRiK2UrTSszZTFhMjczbDkycU5tcnlYcTFBSzR4MDhNeGpaVnZkb2lXYVRvcFBLVmM3dUd4eERsY2tERVBFSGhXcnpWeU5WeWZITkd5YzBDdGFSSm1NTU5iNDFvLzBvejJTRHZ2MEwwOFRxNkRWbE1YWGFMTFZuV2Y3ODQxRk5KdkZaOS81WFd1T09TYTU1eTN2bW5jMG9JcmV4U1RHQWhZaklHcHFtR0w2NHowM3BMeEFwbkcwbmRPcEVmcFRoYkk2ZVJSOTFrWmQvV1BBSzh4eDRKYWt1ZmRSSFArV2x1UGNqaThtYjd6M2VrMTU1djVTM1BmWlZ2eHdPKzZkeUE2N2UyOTUwNXg3TTVmdTlFNzZCOGtaZjJFOS94NU44N2pUbGtiWWJKK3BXY082OS8vV09wS3VMWnAzMERudnM1WFAzZUdCWWRLekp1WXZrZStXYnkzbE5jLy92dHYvL1hIT2tqZi8vakhIK0hQYVBmbjd2M25jUm0rRi8vNGV4NjhyL2MvRCtuZmw1di9sNzR2aytYdVBmZ1p4c3YxYmgrczhSOWtRWnI4OGJjL29tQWYvUEdQUDBZelpkOU5qVk5nY3lZQ1htR253QUdrd2dHaTJYcDhDUEk0SDZYSmNkVHl6dDBVM0xxK0RYcVVBV1lYRS9HcGFhZUIwNll1TGR0Q25RcDJ0azRjWlM5WFM3bVR2L2MxK3pCS1FWRmdHVG5KRGhUTzRiMkZ6OWozVHFPUFFUNzZlSDdsQ0s2bHZ2ZWRaQmU0VmtLaklsZG5Dck8yb0NqZC91WTU5aUhDSzJIVzNxTFRGaGhCc0RQTUtFTXQrL1NqcEVCOStmY2I3a0RIZHBPbkdZcnZSTWN3RlRzV2l1aThRTDhydTNkcUVqam5iYWpaMEJtZUVWWGJRdUhSUEcvRDFuUUVxc1pMM1NwOXIxN3h2ZDV3OUtNN05EVFBhcGdhdThyN2NHSXJORG40TFh2bnVZTnZlSmVLbnlVb2ZSWTk5N1FPVkRTQWRuT3RrK2RZWktMZlo4K2pUZStEY3VYdUJaTU9kL2hDSnJkdGZyOUdNLzFmb2RZNXpQRmFlTmtzUm12V3hXK0xySmNEdU5ueVRJNC9ad3RwMDZJYmQrYzBxM2dQd25LK3Z1N2s0dWQzSXJPeUNOYldFU1Y2RE9wRWdvSVpWOVc3OFpuWkJMTHg1eTZwcTFrNEl5MlVURnhMOFJ6MXhLOUpxdGh2ZzE3cE03RHZBV2c4R25YWTU5TEdqckVMelRnZTgraGxiWHhIRmRDandQdzhUR3g5YUg5WWI1NFdKOGpwbFRLQ1c5UFRPK3ViVFZQTGE3ckxPd3lsREwrU2pXV1c0OWJWU1ZCWHdheG5UR2JGZGZCM3dUR011elB4YkRDMVY5UUJhZStKNnFHaU1wL0pWRWk0MHdGMXVyeVZIZWh2NUR2alU4M2FvSmE5ODRucU8vNFptNjZ0VVpwOEErZHgrbHhLTEhOY29VTTNFU295UUpZeGxSQ3FmUEo2VzExcmhiTTc2RkFNK3ZZQk9waGFkQWpjcmFob2RyUGFlbk9nbTdCRnFYLzhzZFEzVVg5NkN2UE5jYVJGMjZqYi92bWpQeVl1TTdnU2NlMUQ0RTdiSTQzRStNQVpxc1FCbzdQeVhUOUIzVTRlT09HZXhpa0ZmeDV3Nk5LTVV6QlR5YjF3MnVTOHlOcDd2MnVKSitWcnMwN1pQWlg0dWtxTk9zUmpqb2FtNzhGVldVcnJvRkFobmEvc043c3JzcVNaSWh4M1FjMThGMzZQejRyYkhUQ0RxQ0NHYTZaRWx4ejgxTTZZQ2doVmFxWHVVdTBWYzVXaVUrQmRnTTh2a21uc1FSR0V1eERCdFBSNDh6MTczQUYrNmM5ME5UVEpaUHoyMzE2cVlOMWM3eFpsYXg3ODlQdTNnUmtyVVYvUGZ5eS9IMzB0VVVicDdpbk0ybHVVZFQ2UXB1NGpuRWYwVjBmcURMTDExamE0dTQrMGFSS2w5bTdVc3JaK3B0TEpLcmlGcUdFNlAzcXV2aDA1ZUwzNTBKM0U1OU1vVlZlREZvNjNkajV5OEJsOEszT3Nyb3FFVFBGYm8rd2JLZ2s5OFc1TU1uQ3M4Vng3RjcyUURLOG15NWROdmsrK0l6cG80SGdIMVZwSnFkSXJNMG12OTNTTnJwM25XQisrcXl0VHpzb2UxNTdVVjZtZVRxNnZ1MENtclJBM2psdnM2amx4UlRZN0ttUDJFdlZUcmd5TVg4dk9ZeHpqVHFnMUpLN3NHVUZtazg1SU80azBtN3ZQY0hWam10ZFZLSElKYkhMZThWNTRybjVDUkhYcWlOSnptem1IUWlWamR2Szc3aXVtR3IvM0JOWENqM24rQlNZMVVaK296NWF2VVBUVWRiaFd0K3hVU0JIalJLbjVCaUpXWUVDSWEyNE5GVE5YanlEdTFqQU51c2dUUnQzcjl3R2xpTWxHcWlRL1d1cmZQR2UrUUtrTmJ0ZzRkd3djSDYvcFJlQk92b3Jna0xORWFqL0xtd3FVaFNLZnNkdVAwbnNLZkpOL2w4TmFCV3VpbnJ0YWRYZS9ZWnpnYnBIMkFWQ3pNTDNIK2RCVVJkQmxwUjNrUGxOaGhYeGppOWIyRWNjQld6SEdSYWNLbjgzRmRESndvZ00rbDN5aW9CWFRkUThkSkJHaERiWEk3R254cHJWM0ZVaXBDWTR4Zm11WWhFcWhQQmEyN0ZOb2RyS28vNUMxaU8rZFF0d2ptbmNwcDZZTmlHMVJTVG5NeDk5R1dhZHJ6NjNSMUo0UUI1THl6NDd6bmpHZmRaOFdVOGY0Q0dUdW5rVlhrcXFMVC9GNis4RG4xanR4dU50RzNkTWkxTDZYdW5TZVpoeHdMa3pjOUNWZHpJdjlacjMxc29jZzVidlBpL2V1K2pOeWhrbVl0cE1JNXd5dUh5TXpXWkY3MXM3bHJCRmFCNzV0RnNpRmFScFROOC9IbVc3UFY5emRQeDZZUTlYVDlrbkVsUXFmRnFoRllqUmVkemhPeU81M3VMWjM4TjAwZStjdnl4MHMraHhCNFhNeVV3T20yRGxLT3ZISTNlb2ptOGFkNWVMb1pNckJ6ZFh5ejdQVnYwYjU5OVV3dTQ5dUVITE9obXdlKytEMzlXTUE3aWg4VWdMM2gwODJqWEZPYzRFa1hESTM0R25pcDRhSytqSlZZSEIzMkh2dTlvaVcrdHU0MGdYdFVuVjRmaDQvQkszWHVITmFwVXI2cmRROWRaNFdRWCtxaElSVlEyb3hjWDJSUE9rRHgzcFNSeGs3T0l0cklISUdmVVAxM1dGYjVqQVZPV2M0YzN6bm5JNVNOWTVNYStPNzQ4MVFiZFBhOER1c1AzZjEvT2NnKzc1d1o3dk5TTjIvVDE2K2Z3d001Vit2YjlWcksweHRoZFdBc2lrY1hSUGZCaS9qVXlYcjVOYkV6cDNTZW9IRXhNRHN0T2kwQmM0eU1hK2hFK1piTHJ3U0ZBakV2cFhuSnZtZ0c2OWVJWWUwazZBMVhyejJ3eTNKVFZWOGRtM0M3SG1EWnRVSStRdUZZTzAvUGY1ZHVQekJmUmgxOVpidjJEL3BWR1dQdExZUzlNZTdRZDlTU1c0dFo3Mk1jMzAxNmo0L1JYQ05adzFOUGg4dm5ieTMvMkdyaUtnaGI1SGZqL2J1ck9qdTMwTGNlRnFjK0gyNFp2Vlo3UGh4NUp5Vkg4dm4wK0JsdkhoZFB2OXIwRzJxYk1qeUh0NUwrd2pUem1GZzJrL1FmMmlSUGhZOVg5TEE5Uk9teGg1bXAwWGdTQkJIaGoyZk5JcVR2ZXpIODM5NG5HeDRqL2prVDQ0VXFma2NiMDJlREFXdm16QmJyTjFrdDMvOStMNGI0VngvMWRzN0pOLy8rZHA5L3Vsa3lyLyttWjJPcGZON3R0dSs1OVBPc0J0dUt4aC9pZGNhSmxHUDlJUWJuY3RWVEk2U0F1YjBCNW5vVVJWZXM4ZVpqS0NNVHRGajR0K0FJK0NNT1c3QTcwRjlldEF6M0xuYTBTZUtaY3hWNjYrWll2c3VxTGdCNGx1M1ZldXZ1V0svekZmMjNGV01sNGxpdjgzVnptaHFVeVVvbWFNR3o2bk91L2NadmQ3SzdzL21uUitqNHZwdmN5WDU1MXZTbWI4cGUrTnRTWE15clhmd1drT2xxc1lrdVFxOTU5Mm4vOCs0TGZ2bGV1TDFQbU9Pckl1M0w3c3pseFN2YTllWGt3dWxiUHhaUXNZNDRHcmZSSlY4WU5veFBuc29HbWRMVVROYlJPWXYrWDMxM3Jxb0tuMGZPTzB0Y3UwOVBnc2tkZllXcmFlSnI5MUdIcEw3Y2FjdldYa3Y0RFU0aC9qSkZOc0NKK0lPTzBRVnZOeGo0M09IMUc3VlpkcER2VHo3VWwxY2k1SHFtL2JPSi9uSkJHbm5yZGRhM2I4Zi9Celdld1FKTW45RXo2ekhVU1dKZmtSbTh2RSswK093cisrSVlyZm9lbGIwTnFGL1R6NDdZOGV6NTREL0g5L3pHS1VkSlFDMTg5STlYOWprL0pvUk42Nm5IVldNd1BkSVl6RkpxaDZBNzczenRBak5jd3k5VnFlOUlzeGpQV2ZNQ083SzR5ajNubEdsbXNKb0pyblBYV1V4VDIzRmM1SXZLVWtLOXo5RHJTbHo1RytnS2xtc29URHRLRXdOZW1ER1IyUk9jM3pPdk05RTlGRHBlWkdjd296akNrUmhpODc1NkRYWTNqb3RJcWh4VHNDVUxWd09wa2NjbTFEL3Zsc0lkMzlJTzBkazJ2Rk5KcTZnUEZHZkFWdThodThEbkx0ZnFXeHc5V2dWcmNjRXplaEdHOSs5eithdnE3SlpPak9hcWxHSXI1M3hQblpjbk5HRlluNm9DWDlESEVNbHo1R3lmVXdqTDNLWTFTSnloOXZmT2NLdk8vdTVva1Q5R1lmRlZVaUJEZXR2L1phZEZRelpJZ1pTaENBOE8veDhQS2cvZUovNDlUN2pxMUgvK0l0dUlvTHp2dEk1b1A2cVliL3Q2dldBMllGOTBXc25FWEdIWitjbnVPQjV3dGs5VjQyeGpGRVdBdnA1S3FoaUdTdmt3RnlPek1iSWpBNGN6RUNkWWozZTBaK0pNeUs0ZisrcGtkUkNzdFp3TXZaYXV0cFVwWGR1Q0c0VlBXdGl6L0JacnVKODhPZ3ZkV0JFWExKVlVXdUF6N0pWSU90YmlPNkJTNzFMemhXU2wwQk1jYW15c2RrK29uVGVwQTkwdHY0WDlDMDlSejNpTTAvbzh5eXN0K2NUQW9XYzUrenpmY2VuelVVUFovL1AxcG4rZTQ5R0NmMjV1enVQWHF6T2EzVnZCNVNLVUFublZudjlHT0pybVhNZlo1YmoraGpYeTJWRlBLRy9LT25UOU1qK3hYc0c3eTl5emM0QmNubFlPMVRoM0xSWEk5aVQ2cEhNdm9ncm5HOTI4SGtJem53K1BvK2ZwUW9lbFdzd2NLY0pxdUVBVVQ3WHZQeVJydk9lR3craHZzczNDK3VqMXF3MER0ZkQrSDNTYUE4UTV5eVhJN0lWcEtsYjd6NUx2bEFEbE55ZjYzZ3RZbGdGSnVMYTNudkFZTytrTU04MXoxdFBNM0tHWitDNEV1a3pIUy9HbElVeVh1TGFsY2N1Z3Awd2t3K3ZocXZtaFFKR1BwYk43Y3hrSHpuS3Q4SExxbDBkMXdRWDFGcU1Iamt6aWJFNEcrNWxxZnZwRzJlSEZvN2JsSW5LY0RnSDN3M3Y3M2VjdzgvMG5ZZjNoZ1BNRWNWelFvcVRTRjdzMmVrR2U1UThPKy9pdmFnN0xiRGtaU3Bsd2pWZnlQeGhtcmpLMUJnbDlueTZWSjZ1MWhUcGhienczM2Vab2xsSkFWT2Nrd2l1M2NTZHpXK1UrMVl6MDY1eEZGdDlaRzhqSjFQL0dxMzBpeG5uNUNFTUllVFllOVFhdGh1dUlRdkg0SEM5RWpCYmFvSWNtSW5YeVNza2ZmdGg0c005THVVVmw4OHVwZXNGMXFKLzZhTHdNdXdIczBhOS8vLzhtVlBmMnI2RGd6MWI1OC9xK0cxb0JTVFBVS2JhNml0OSt6TmVWMDVPc0Rxdnh1N2cyanMyTi8vVFVkUytiYWdsZHNqbnNFVlhhNG4wM1Vuc2p6M05MakcxQThkS2hxMHhVWTJZM1hTR2U2M0JmcVg0bmlrK1YxNEMwemo0eEYxL1N6R3JPdy80RVVLUHNJNkszeVZ1NCtYNXRWcEpZZ28xMUkrbGZwT044L2lhRm5wam11OE9NMUFDeUp2MUhhUXU3ejNoMnVSTTMvdnVjTzA3RTFDR1lqMVc2bGpDblgwak05Nkc2V1FmbWtZVzlWY0xxQmRUUTBFdFlPVi9SUGplYTZBMFNkM1Q1anNTei9HWnlOM01ONTQ3VklhZ0RrZ2NwWUVWS3B1ZGtQMUVYSnlacy9meUVsZnc5SFVucER1T29vVkN3SHhmTUZIVk5IRHNuZDhmZnh2MHAxbFV3ZDZ2eVRhOTdpRVZMTTV0d1FjZ3Fvbzhya0JmdGlMbTFzbkI1dEcyeVo2cGRnSnVsRE5mM1d1OExnTEFPUVAzUzZhdVhDanJMWm15eVJCY1dhbWFZeDZCRW9HUkQxN21wM0ZQSlJpSGw5N3BQeUR1Y2tiZWhLaHJmbElaMVg0QnBkR3NxTjlGam9hbm5kV3dOVTJJYXhySHFEQkZ6eVoxZldhOWpadkZTdTcrckJ5S251Qlc2QTlLbk16L3A1VW5iK09KNjJORFhzTERlUGwwSHMrZUZqTlEreVc5ZGFvMG4wVGRFODZGc3NocEg0aDdaNm12L2ROMzdCT08wZEFmNU96dUp2blJPUHZQejQ4SzdwT1FJNTJ0N0VrbGU1WGR3eEttTEphclJlaVo3L2piOStldllIRW9EcUswdjVQLzM3aDd5ditxNk52VTZ5VjNWbjRGNDV4anlXUU9rTTFtaE1CZEpMVVF2KzdpbGN6dFdHL29scHZaZHNUdy9kM25EVjdIVEwyZDRTekl1aTQ0bXErelM2VnQ4cnB3YlI5QUFRS3ZmeHhQOGJYdlk0MHY4NzRWMG9BbmNZejRyQnpteUx0QjN6NGcwODZodDl2UzIxTXlNOGJuWnU3Zm4rM0s1b2JjUmF4Q2dXQ0ZXcnB5Ly9jeTFmVmFzOFd2S2FQZVVUOGxQUmJqbzVoSFJBbEtiVGI3TGQ2elMyckNDbDdLRmpsekh0OENwdzFyS2RUdThMVWFxSmFXZWpCZlVqWnRydkpabFV2UEMyV2pOSERPdTBKRm11TEpaL2k4Wlk0V3hWNFQzUkFwYnk1R3kwS2hrem5HRTBYWjluRmcycWxQZUhxeHZ3YkZNK2huakpiNlAxRjZibGNvM3JMNlBaL3dIRURQSTFkbm5LUnQ5SFYzZWFhKzBkUmRucjFPNkVVQVR1eVdvaFN1TDFhQk84UzFJT2xmeURDRU5INlZlQXJML3d2enpvZTVKZDUwNThSMVd0aTNsOGhNOHFCYmNGUVF3ZEFjZkFmWFcxTE1POHVaK0pvdU8rd0FyeGpIRk9CZ0VMekhGTEFwdkdhQmVlaDM0TFUxcXVVL3hnK3BTeTR3WlEzWDlqUWgzREhHeGNaNTVSaDRwcFBFZnBrcDlweTREWmQvTmxKMTNlNHREb01lWUw5a1NqeWwvZVBOcnZZSGpzVTRUejBXV0I5OGJsckFBUW5JTEdqYkRBUHd2NE9QRU9iamhXMFB4NElTeXpKeXJKKytPNkhjTE9ERm41amFKK3hsYy9INVduQk5ucU5Ud3M2cU9BNzhWY2JNYmpZamRiY2ZKZDg3bDFqYTErWDNQeXV4dEdiQlUyazZBMFRwOUlTMDVCQ0p6cVQ0L2hTMXpkczRLL1FQcUhJNXJ5VmxmSUl3MDNYa0dOOXdQakhQRzlXVDZ2aHQ4Qi9lUjhCckpWYWkvalBNT1lEcjBoZlhWM3lNOExwcURSUGZCTjU5alBwamVhK2N1RGlmSThmTzNyL0FGYUNmNTA5WWYycjcrWi9aK0Rnd2xKK3ZYY1ozMGFQWDVVcXl0b2lxWk1OMTlVOVE3bDBLTThGV2RBQzhFVG0vNDZnOFMyN09tN3FhNDBTVUg5MElpNkJWbitPMSt3dTVpRGQvOU96dXkxZ3hnc09FM3dlYTNjWjcwbGF0dnlaejYyVnFXMit1c2pjY3V6T2MwdHh5WWtkdnJtb1pFM1ZvMkVZWjgzNWZ0Nk8wWm5qOFJQMFZ2ZDdRbUNySlA5K1dKMzc5dVdvTjM1VDJYM2F2TTVyT254ZzNGblJrb2k1emZXc25SQTFkUGZwbWtoS3NLb2xMMUgzLy8wcVBDdFFoRzY2ZGVRRGNCYjRmZUN5SDlRQjk0T2xScUcxMlVJOGJRM09TUGVmamZDemp6ekc4K0ZYY3I2SDBXbmNtWDlPRjd6TGZtSnorWGZoQXpoZWUzTzBEbEd1SisvMkNVcHo0QW44OUQ3VGtaS2QyRmpoKyt6RU9LTmJQd0lWKzU5WUg1VUtxYzJHcVc3OUZYVjZXQlM2WTRoTUJLMXh5dFJkNG5jeXRrK0t6ajB4bHozZERYRE1rbzZXdUR3eDdOdU16ZU1yVG9mTTlaRTVxT3Y3anRZamY1N3pEYTkxZjJ6bHhXUmtteU9sb1RMM1VUNU1FbVRqUDh4WHVZbFg2ZmdTdkVPQXp1OURNRUhrRlQxR1g0Sk1pczNQOFBPWlovb3cvMFUrOXpIc0wxNERDQ1JSbVpKelhBSmdzbitJamtwenF2NzNleDdNOXJ3ZE9ISWRaekhGdDlEMjJnLzc1KzZCcmJEeDN2T0c1Q08yTmpWSTRsN2ZEVS8zUFhPaTg0Ym9rWVQwOTNwK0FYa25hNFJwRGdaYmM1bGl4M0x3YnhvRnA1SzlGams2d3V0M1Y0cS8rYVhIbmU1VSt4K3ZzT3NlOHlBMjVxak9wV3dzVmNZSjVvNWk0Ni90LzR2eVRVLzN2d0pSelgyZlA2WEQ1WFBwZG9heTl1aEg3eXYxMmdhTWoxdk0zN25YUk03b1ZSMWd1T3N4SzYwRG90NjRXdzZWM2NhK3RZOWhQOUtnL0JkWGZHdmQ0VDNyVXBLOHE2SVhrN0dkMHZUVlp4MGZmbkpNMXpOZEhaK1hQbnVOL3pwN1hRNDFjZDVpRnNGWkt6NEE0YTlaWjIrQU1LbUt1dVlLdE94Wi9mcERpMGUrdWFmeVp5WHBtZXhEdVZiZlhHWFREdGZBZTYyR21mLytycTR2UFNlakZ5OWVNb053T1BITzZacFlFNHpFaHJtdkx5NTRueENDT01mMlJGUzVJZDg3Q0xWcFBqK0RXbU5vdGdaZFUvOW11K1I0a3p4ZWNzNEF2ODNiMSs2NlhEcTcyejNQbm4zZk9mYVNkVjNOeTcvajN1RndIVEx2cHBxNGI0M2t0R2ptdDNlaHozOFFHVU0wb2NBcUx4ZGx1cUgxbk5kalBRbHVxM0lPRCtBVDZIKzBrdXVlS3hYV1ZqSHhnV21xNEhpWm9QVmw0cVozU2N4bm5FR25nRG5QQTVEaldFYVhXRnBtZjFmbWFydkJ6dWR2L3VjNlBkZCtjNG1lVEMvbnE0RTIxNWo4Uy9aL3paQUs5c01LTnJNMDRXWVhqYVNYK1JEaFR3YTNISjl5QTBsenJjalljYlZETFNtamVRK1pQbFhWTVBXMHR5dU5iUFNRWDdCbW4wRHh2UWFzTjNHT0dxMXM0cWl2SHV4djNiMEQ3VWlTUG92MWMwOVo4ZDlpT3pCZzB0T2hhRlBvcUZ2QW9RWW5lZlQ0TWVwd0g4MXFoNlpQdzNqSFJYRXJ3bVVWeVA3dDlpVzhmZGZVY3diNndNcysxTnREN0pIcUMrTDEvRWk3ZGwva3djV2dheThBNWIrVnVRYmQ0c01iSmM0WmJaQ2FndVVTL0ErMm5NSHhWb1RvTkdLeXN3TmhKYWpzYyt3dTNVcmhud0dXSDlmenUyQkFIY1A1YU5hZXJweUxlSEUvQWMyaDNtSG51cWdMcldqRW52K2VNRCtja2NETUFQd2g3a3JoQmcwWkFmYXlnZllnY1JkbzdsTXlJMmQrUitibkVaVUk0d3grREZhWVloS1pyODQyOUx0UGp3bm54aXE4bVlnVmhQa1ExUGhpSHJkTDVrcDZER1doc1AyRDlYYzlpbUVNNWpoVjI1bE5uY05xclRlbWVFM1J5eFQ1Yk1jZVZPOFNJMmhKUGk4bE1IL2pPZVYvc3IzbUpxd2s2cnVETXJjNjRmdUJDN2pEVnhKVU02cVdYWCtOZVZ0Y043alBYanB4a0pYZVArWVJEbDl4TlFzanI3OVhKRi9seUJaKzBzU05UazVqWUdwNEMwemo4QW14d0ZwcHhqSmdEbmJEZmdVUGlQQzE4eDhpZ2I3TFVRYmVlblUyQmFXaitURzlEYldCK2gzbGNXVmZnVk9wVE03NDl6aCtJVmdIVVhRZHl0bmMwMHIvNVhzUDVVRmZ4WHYwZFAzN0hqOS94bzE3OENGTTdiZTRvNVJWWUhlakpEVmNqVjQvRDliUTlNRUUzTk1iMTlMQTF2cW5OSytPQkVZNHpYdFBBSWRpQnpzMk1jYnZLZlJWZXV4SGUyR2cyYi9kR1NsdC9tODhQRDhIWTlJWDlMdUZNWG5wT05IQ2dhekxmdnVWQW5mcnVNS0hjekwzbjZqblREUXFGMy9sZDBYV2E5K2d6My9XM2dDZVc3QlVjOTBHei9hTCtvL2tmMFNWYTRoaGM3OTVMMTNGL0dnZWFmWGhyK1JKbjJFK2NiNFp3N2FVT1BOcGJkUy9PWVhIdE5GT1NIOU51NThka3JocEVHOXBRQm1Xc0xLdXBDRGZEdGZCMUQ2Z1ZjcTBJZkMzaVBHby9lWTU2UXVhY3p5ZThtYjdCY1Y1NnZwbFI1amxUeXUzZ3RlN0JkK0Y3MEprTjFMd3czMFdwdmNYN0NaeTZLbk4zZksxMmNsOVBxaEczdXNsNnJzbC8xdVhPMHpYamVDMXRMOXB2cjY5UlEzV2Z1eHhuREpyczhJenB0Vmo5NUR2dDJFdlBpZDlsV0FqQkhmOCsvaG1jSm4xbmFvZUU4M1lNMTF3SEtQV2NaQmM5UU9lR3p6OGIxdG1UUW1lNXBOUE9PY2F1cFhOYzYyT2M1MWVSWThzYzU2OTFsZnAyTXFGWVJySVhLQzZYK0ttc0lxSzl4dWJwUkRjLy9RNThCRSt6ODFEelZTVFRuT1lhNGRDUFRaRjJCbmRsQ2RmNFY3cmprNzZzQVQwekRaL1BlUDFOM0tZYXllUmV6Wm5MZEdvc2tXbnJJcDZNMXdTdHlZSjVmNUMrYXlMUGIwZ3N1cVZsKzJoOFFmMmVpV25ra1dHcG5tWWxZY3RLSStmY2VNMjkzYm9HdVdldEFKeThDVWNmZEg3SXpMWllhNFYrdmFSMzRtOVJtdVNCS2V2ZitjY3dWZVBvWlFQbm5EOVRZYTAvS2xjaVhpNE4xNVhCWHlmc1MrSW9TcmloSlN6NEFhVWRoV21jQ2I1bXhPdUhPWXk2L0pxeSs0Ynp5bFpnSmg5VUE1M0Y4UmIwVEltN24yenZQdEx2Z0dPbHYrSjVnT3RDL0t3YW5GOWJmQWFoTk9UY2JNbXNaTTU1M0FXR3ZFSS9qZk8vQWVQMVBpT3ozYStlVi9MNjhmK1dmaG42c21acGVjNVFmMzFjekRmS3ZXQmU4M0d0clFzTkFKSmJUdk5SeFh3Tkxaayt6WGtuNndWTDg5Q20yRXZ4Ky9XVE4rbzR6czgxNHE1dkh6elM5eUd1cnFrZCsyWnlJRE5IN3JQRzd3WGJJOVEzNm9qTU04blJpVWRVUGpDSFI4Q2xPMUVNZlhKaGxncjhlS2U5OWl0NXBjUzludmFGN3ArUkRkelF2YlY5OE0xejR2Y0lQOSt1NVVCODJ4azljdG9yWk5xcmlSYmpHRnJOcnkzUEYrUElOSFpJay9kNFFqTTVWUFA5Ry9aM1JGMjd2UEYzZmhHMDVFUStrNmcxTC9oNUZqMUN6czJ1NGNSTzhYTUpjZTh1Nzc5UmwvTS9kdStrWjBJd0FYMGNYK2o1b3lXS1ZOTkx5Qk1DcDYyTTg4SHJBeDNaUDVEV1ZzSzBzME9tQkc5K1Z6dVErN1FLdlNqUUROd2h6Vmh4ZDE3Q01ZMUJINVZyK3NuV1M1UGVEZlNVUWQvb1YvUWE3M3NGUHVUYWNyMlhMMTZiNHRMbDk3RGh6TGlCcXoveFNiMkhHYXp0TlNYMmRJVWUvUU43dGhSL3VMc1ZNeDg1YnljMXpUVHpuSFpPKzVYem9NWTZ1TjZIT0VlZnpzUFVPT0NZd3IxZ1oySnRnL2VTbjZDVWVLNkNuNU53YnNyM0Zxa0RQQzJPVVNxcm9UOVgzelRWOXVQNHhFYytrenB6a0VhOHV0SjlsL1hycm52SzVYd0hQODlqcExVVEgzaWEwMlBZbjlKL0QzTWZQSk9Jdm85djJvcnZEdmNFSDEvZEIyNTQzelBmTVZidmRlOVJEUjFXZXMxY3h1dHMvam5KSE83dDRjK1VZM1IrMUkrdDlUOTd2Ym1XQXZsczJMTDNPRFpWL1oxa3ByVy9XS092RlhHWlBIdFpiMWltNmNUWGhwR0ZxZEcrNDJGdzhNMmttbnNxblNIZjlEbmcxNldlZ0RHTzl6aUhCQTJyL3BqT0Jqb0g0RXUzZFB3OWhMNEh4MXhXcmIyYzFpMkZKM1RQbU14bStxencvTDIvSCtyUGhmV2Q1MXFLM1IvR2FHMlJ2blVDUGJmR2NVWTZwNms0cjBSOVMveDVtUFpFZE5sVFgrcUtlRVlCeHAzb0xRQy9nK05pUWVQZU9LRFdkSFBwLzMxbmhyUWgrdmp4TVhMT2dFTXNleXZnV3NyT1VEOGhQcVhsTlVEcU8yZHlHSFQxb2I4VXRTa0JtMGkxeFU1d0xUSlhLN3ljcVIrSTJEL1U1NzFWd1h2aDV5WHhQWVRlWTM4S2ZWOFpQcUI1UDdWcGpWVmc1WC9KZW1IWWRlNzVHS3ZJTVE2QUdYWElQUkErdzRMMHluRE5DZmQzUlR3c3p2bkFOSmFvWmJOZVJta05qZVIxMmp5ZzJqb1VLdzlZWWVUcUN2QXRTQ3crTk5Nb0htZFc3ajA5OEt3NmVtdmlaK2ozdU43THRzWjUrTG5ub2cwSnQ5eVo5bjJuRFpoV1V2c0xmdVY5V3N0MTIzdjhISWduQmQ0bjR0OWZZcEg1UGljOVc4Qm5Ed0hMT3VqYko1bG1NT24vUUIrNDBFZWVuUmFCNHkxR3FZcmpNK0M2UjJucEhoRzloWmFkaGFsOWlNeHplL0RTdy9YM01tS2ZyZHRtL3MrSDBybWk3cC9jV2Z2ZXZZZnIvcGlkYm4wL2tvZTU1RnlBL0hZaVhZZlUzMnFZc0RORjBHRGtPSDdScDV0cTloWTZndlhqUmFWK1R4TWRuMFo2UGtKKzVMbldaM3BWVWw2MmtDc1d1cE5yME5zNGhXbG5IYWJHSHQrRHdCa3ZBb2Y0TitKWURHc3FuVzQ5elZDNGQ4MnN1QmJqdGZrejZJbFEvTWpUT3N6NG1TYWNlelhXc2FGblNKdXFubVpuSWRIc0JHeGU0UGhiTHl1OUI3bTNMdlB4bnlZK2p0c3pQWG52NDNVQ1dEM2lMKzR5TDJNMThaejJGcVdnWnlSd0NZbGZuUXpYTTZDWWhFaUxFNHBKb0RxV1JQK1Q0ZmFSMXM1Qmt6UzFWNERSYnRreGpyMlJhZVBQaE0rNVdtZHo0WSt1NTRIWlVlRmNKQjU4THpoL1JqMEw4SFNzUHFzZjA4bjNwYkdkYUpIQ1hGODlSZjFWdzVqZU80MC9aRE1xZFl0V2d1YW1UQ2VpckVPdGoreHRQSEszMGF2Qi9nMXppNzlHTDl2b05Tbi9UTXB4YjFqWDN1ZEV5VGdybHVLNVV6VVVkR2ZGR0RxaTNGd2NyK3orRUR6d3A2bXhDN1g1Ym1EWWgwQnJIeVBwZnFuV2ZDdnFqK2NsZVkrQnRNODBXQkdQcElIMG1ycU4wdjBCdGFMRHc3RTBqZTgxNUc0RTExdktVWlBEb0dmRnlMRjNFNDFqOExab3FhZEkrMzd3M1RoR3JyN3paKzBQcENuSGlXYnNmZWY4VWdlRGVxSFZrRmZyeUY3TzVaNDJaYjJHdXhyTUc3ZDdNY056N3ZuWnIvNDF5bFovdm5aak5KbXBBWCtOdmR1WC9qOXJnNDZLby9UMlR1R052MzNZbnFreEl5WTl5RHU5dDZwNnU4aDVaYlYyWHNYVkdNMTBsdGRVL1Eyc3hRcHNINjNGS1JaTm91ZFhpV085NTR2aHFISFlWY0hUczJMZVh2RTVyN1dFa0pua1VWZGxlM0x2M2NSbEVOM0pCclBWWTloZkNWNXIwU1lBLzRZZXpwWFdQTytsbmdWaFJuaUdJKzdURGhqQzEwbzhyVW5mQS9pYnpHUHl5NXAvRXUvTHU1cC8zUHV5bU4zZ3VHa25SSXZLT3ZrTzVNd2xuMHlLRDhKckQvajBzcmhKejR6VCs2d3U3cXJLSjdOcFBxcC9vRDV3N1pycUtiMncxMTFvWkx3Z3M2UDZQZEFkMFh4Yjd3OTZoWDlscE1WSDRBWTRhdVgrRm5yRFd4LzBYZlcxcTAxVjVENC9CaTl0U2pEMzE5OTNPTzFlOENpb3pnUG84K0NjcW52VE40QmdrWHZibzdjZVAraXoxK3RMWEs5bm9aZFE0R2JpeUxYSWVzWTViR3BzVWQvT3F1ZXVEWHExWm94ejE0WTRLMzNqd1dkSzhrSFAydmlPOVJQeTNxNytGcG1kVXdqOWp4UHhaSFhJditldGFCdVoxb1pvVW5ka1hsaW01eVE3R1Y2di9sbG9iWEg5MlhBOXZRWEZ6RUxzajUxdzdQTm4rdEozb2xpaUFmb3JzWmpVRThHZWNkejlSMU0vU2NLakVQVjdpemhhYUFJTHVuNkNQay9uVU05UG04ZmJuZThZcTVJMmpvWnJuM3FldTAzV05JN3J2bVkzMVRXY2UrNXc3WmN3dlRjOVFSTlBzN2RSV3RhMHJzWWlOK0p3QUo1TlBrdi9oUnpsQmpVTnpRZXI5Y1FiYzVicjZseC9pWHVWZnVZZXoxTTdGZVlGU21BbW1kOVZUNTQ3VkFBbnc3RWhFZEczYUUyUENMZ3hiRzV5cXNWUncvdGpadG83ZUMyZEF4S05WNktmSm1oRnNIMjJBMDJOM243NHRwb2MzMWFHTlpWaGM1cGpKV3JWaFova2JVaG1iclV3cnp4WHVxK2RudHpYWGUrVGMrMys3OGs1VXZGNzhvenRJbmJlLzl0cEhLWlJJcXRYcXZBZXNKL241MlBZc29iVCt2NnhvTm44Wm5ieVVFbDZJb2FPOXJoNHIyK1VVci9GSHNUQk1XcFpPZFBBamJSNFc2VXBUSGxJSzlFWG5QUTdrd040OUVoMDBLcldZNkV2YlZkcVo5N1FVZVk2MTI5bHZIRkpzOW9yenF5WWFjR01jRzY1ck1ZbWwvWGxnTE5SYUkyNjR5LzVnQXQ2TUEyOHZ5LzE3cTQ4R0c1cEx2RHo0OHNjb0NiWW94djFTNERyTTZQdzh1QjFiYUVIWHZvdVZMZjZrdWQ4K0EvU1NHZlBhT21UejhwMVBpNjk4WVQxS0tuQnlKdzRBSjRZcnNrSnpnbXdVZjNWam5JSmk4OWcyMUFuY2QzbU9ZNEJ1TFlBM1NWZU16NHduL2xBMmhrNEtZODlOd0JqK3d2T0k2TFI0bW1kU3Q3RDU2K2RmRVQyVUVXbXZKZjlpV3ZYeEk5ZXg0b1pxZmZMZTB6VWcyemhmVGlrdGI2Rjl4YmpmU1oxTUptMG4zQjRkQjVYbC9mZk1NOEJqRnI0OGZEcjRqd3hSZzVnMitvOGYzeitiSmt1OHJ5aDNzSm50QTV1K3J4QXIyUUtXSFNpbVVXMFZzRS9LazFXUHRUR1ZoTGgxNlFSMTVZS0diOXZ2YXJ6V2FtV0Y5SFRRcTBvQ1pjbGY5aTk1OFovNFJ3Q3BmWUgxV0N2djU0ay9XSHhiSXZ3ZDNJSE5mRGFWN0YrRXFZZERXYU9aTWErOVZvRXErcXQ3UzNDOTJkWmVHRFFPUi9GYTUyM1hqcCsrUDRvdnM5d1RQMTB2L2E5VnVlanB4azdNWGRDM0NlWTlBbmcyUmYzY1ZjblBsejdBRCs4ZHNuZlhVdnhIZlYrcmx6dGpkY09XOU1FelVzNU0vTTRXSWNadTc1eU1iYy9TWFBsU3g0T3kyY0tqOGo3K2ZLbnNhWDFNTzhVb3o2WC9BM1IrMytJVm9PUVorSGM1TWVET042QmEvSGVsZTlNWjc2cjd3TEhpcHZtY3ZldVEvQjJQZUNKSU9KSm54Vy9JNzFicmg4c2lVRVhmdG9VenlkcWJlTHZhOGRvcHFkaDJ0blQzSTFnV3dGSGt1dzlkOWgrWUE1WGs5OXhveWRWcXJOS2Z0b0NSZ3FmR2ZwUmlzbi94SjZISHU3YnAvWTcxUHBrcjVNY20zZ0xNUDh0L3hnQmxpWEJ6MlliYXB6Zm10VDVIcC9DUmpiRlROVFVGNnJEVnhuTjZMMnM1Vmt2TzJ2eCtXNHB6WFVEenJoR3V1QzhnM1pLaWxvMjFVemhuTkZUNUF4M2dXdHR1RWRhcFc1d3NkWlJwdStRMWw3NzdvQjdFdjZQY2VHSkJuVFRPUkxvUm9OR005RmJiQVhtZC9CVG9icStkWHZ1TlhyQVNzMjRwbEMreCtUMUVUM2ZCcjdYVkcvTmxwejdEV1ptSXFlbHFmOXlMVDdNcGMvbGcyWjl2elc2WkhOQzZuODgvNlJ2OHB6L3ppdm1ROG03bWVRVUU2NGg3YXpDTEw1aFRsQjdkdE8wTjJNYWVaMWFzdUc1bTd6MzlSaWxCQ1AvbWJ4aDZzWW56Mm12UEdlNEk5cGlWS2NJbjhVdThDcm9taXp1UGZXZnJwVm5JL044ak1Bem5uaWYwN25rT2t3N3JRYTU5aEpwSGRDZGx1WWg3dlpUOTJGT1BNY0wvUUR5L3lWdEJPUUExek9QdW14OXpRdU41djZEYThwNnVES0k5L0JaSDVNdlBFeXo2NWY1ZXBlNEJLVzVjZVk1VDhUYllDSHp6Yi9adzMxQWJLdWw5U0xsbzhyd0toN2hRZTBSam5XejB5TG8yM3ZQZWRvVG5xNnhSREJqc1BmSU1iTDdPdWsxbnVOOW40UFhPaG9FMW9lTTExZWxQZkJGMytSS1A2WGJuc3FYV2taa1R0TysrVG11T0MyaXZnRmc5bUljbDNmRTYraUtMM0RmbXhpZkU2M29HS2JUR1FLT2g3MmlNeTRTbDFJN2o1eXo4bFZ2NW5xK3kyUk8yOENybXVDVitwYUtIRFVPMCtSYldaZUk5bGpYVkpOWTBKc0JMd2RTYnhETzFYM3U2TkozL0dPaFpjUDA0RUFyN2VCcHljNy95cHIvaE5jMDk1TzJPUVllL0RUQ2RKb1htcDFsWHdieHV3LzZVUnplajZPRlhpV1pDZCtiYjU3Q0ZQTEVTcDBnOEtPZ2VsVVBpdk1mU0ZOUHlMUVYzNW5LdE5aK0pVNnJtQUUzckJXbXdreTYxRk1FSDhlNzgwSTI4OXNnN2J3S0pmM2hTQ09hcTFGWFZ6eG56L0lnV0NmRVF6RlJmczhDZjg4Q2Y4OENmODhDZjg4Q2Y4OENmODhDZjg4Qy8zMnpRRnZpRjNFalp5SXpHWm5QOEk1d282d056T3dLWDhLanY2alJyelRQT08vTm8wSW5oY1FyMElXd05nL01sNWhtNzJmMmFaZjVpdkw2c2Nld1hyMEZ4YU54NzFHS0F6emhPTzNqdlgycXBlVkdPZWk0cHBnOC9qenZXNGVINTBXZzdXTHZBcWRkSnpkcXhPbjZoSDVoZzcxSDlZUWxNeFo4enlSelBKaE5RWS9tTWIyNXpIY00wRHh2UGxzZ3J4UDJLOXdQSDJMbmhHclRFSDlsM3pubnpNZU9hdGJVM3F1MGw4WTB3QmVlMXRrako2RmFZeFR6eS9TZUwrdjlHZUIrdC9BeldTM2x0S25Xem9QbU5SRDd3VHYxUWJ5WVpQK3dhOVhTYzcyT3oxd0hkbmxhek5uM296cTRZcjFiekZIbXJNOWZqejlCZWFsVXI1UndOd3RQZ2FML0lhMXI2OFdxR2pQMnZYRHV2SDU2ci9YdDNIZW0zYnU2ZGRmN3l3NDFlelVCWC9ZazUzbzRwckh5elE3Uk1rMG5oYWVVeXowOGxqaUhDekxtQVFMUDZyVkdyb2Jya3lOYWRnNm9OVTNDREdaNGExenJSNXJSSG1ubkhicVh4OGwxMEdycW9rdDAyYXJ1YytYdnJuamhtdWVjdDc1cDNOSjNLM3M0VS85NkQzVEdWRFZzY2UyUTNsc3lYaURUV1ByT2lmUWQzY2tDT1owODZqNHI0NjcrRWVCMTQxaFFIL0pjbXVqSVgrdmxVVjZHTjlOM3ZqdTk1bkV6LzJmdSsyd3JuZ1ArM2RUcnZiMzMzQ21PeC9sck4zb0hUWU9rcklud25qL3Z4bm5jS2VzZFROYXY5QnhoUGZrZlMxMEoxemJ0QmVnUWQ2a1BkL25uenJEZ1JZbTVFTlBzeURlTDk1Ynkrc2QvLysyLy9sZ0g2ZnNmLy9nai9CbnQvdHk5L3p3dXcvZmlIMy9QZy9mMS91Y2gvZnR5OC8rMm05MSs4Zk45Ri93TTQrWHhmZmYzTEVpVFAvNzJSeFRzZ3ovKzhjZG9wdXk3cVhFS2JNNHN3Q3ZtRkRpQVBEaEFkRnFQRDBFZTU2TTBPWTVhM3JtYmd2dld0MEdQTXJyc1lzSTlOZTAwY05yVWRXVmJxRTNCVHRXSlEremxTaWwzNXZlK1poOUdLU2dFTENNbjJZRmlPYnkzOEJuNzNtbjBNY2hISDgrdkhKRWx1c0JyTE1yWStXak5XRGY0Mzl2WWQ5cjR6dS94TmJ0cllNWEQzZlpid3lQT0xndVd6bzIvWHo0enRqUjlRbFJKZUtsUCtIc3JGeEhPUEcvRDFuUjAvKy9zY2VDeXpGOC9vYjZkZWM3cG0rZ1d6Nk0yVTRjQTlsV2tJdFBJYm45di9ONTY3bWtkcUM0QWVlWmFKOCt4eUhTOXorNWxtMFlhNWNwcEM2WU83dkNGVEZIYlBDS05adnEvUXExem1PUG4rTEpaak1nOVBQRG95VE1wL2x6ZXJoeDE3NXdvOTY2TlQ4RElUQTZYanFlMHk3V1kzdm45blVwNFB6QzNPZExhRTg4RnBaUURVOVFacGFBQThoWTUxb2Z2V3JtL3RuY1RkM0wxZnVBK2NzTkZoTDJmcUNKMjlaMUs2bWNXemhnTHBSSFhVanhIUGZIN1JLck1iNE9lc1JidUt6c0JBQzFIMXcyNzE5cllNWGFoR2NkakhvbXNqZStvQXJvVG1KbUhpYTBQN1EvcnpkUGlCRG05MG9rdG45VGRYTytpMjNVTVNFRG9TSFd5ZDhLa28vZEx6MmxYM3AzTVR3cy9UWGI0eEFXMWZuRENKNVV3UlRNa1RQRmZQSjB2MVA5Yllab29jQTEzY3RGVklTZDdnRStUbHEwZ3NvZFlGc1hZZUlkQmI1b2cweVpxWWdURkNQL1BVS1lCUWF3VWlnbVhuMUU4clN1cldqME96YVNDQlZaWEJWRFg1NzFFbU1KVHBiRkMrWVB0YjNDb284K1lWZi9ia0NCeThZbVRvUFUwcGtwNCtCbUJxanVkak4rc251YmtaTXZDVEZBQXc4OGp0VFBtVXU5cjdlMTdhcStvQTlUZWc4LzEvYkpqc0VWcnp0eWxqRXZpY0g3cmZVRlJyVDlNcUJPb2l0WXdUVnlqTlBrR0ZSSlZQTHVaeWZaVXdvcHoyaW5LTjR1Z1AxWEMvdmpiS091c0EzZFNuRythZFVTT3FxSTBVZDVuSGFxb255d2pkM29NMStPamI5cWE3NXlPb1phc1J3NWQ5OUR4dHpOLzFvbERjN1duOStMQU9ySEltWHpnR0U0VkN2SzdtZGlkN1BxZVUyamRhZm9NdjU0cWx2TDN5RGpEVlZ3SHpFMCtHUmhEWTY2U1NwRjg3amxiTjJ4dDROK2Q4Ty9oZkx6cEZrSGlQbVJzUk5WdGkxSS9FUlR1TXFRcGRFM1lCNTg2M1hOMUJUT2hLb3IyRWxlb1pNMlNpcGhNNW02KzU0dm50TGw2WE9TU0dIa2JoYXdQMGJLa1duZHp2Yjg1MEEzRG4vMzRZNmx2b3Y3MEZPYWI0MGlMdGxHMy9mTkhmMHhja25BbDdkcUh3SjIyWVIydDhaa3pWSW1EUzJmbHUzNkN1cDA4Y01JOVBjOFZIRVBBWVU0elRzRk14ZXROdy9jVDhxT3N2ZmU3WkpJWFppcmtHZGRWdDZRYU1JdXo1a2FzcVViQzlJdmNTRkpkY1JlNk9XSE5rbWtySUcyNSttN2lPNERtSkJOVnpzUWxhd0RjeVhobGV2MnM1Q3hidVRMUURZVW9ydlFqdUlyZzgxWlF3ckYycUdXdjNsSkRnZS9YQ3hjVDVpcXkvQXBxUjg2Z3JXSnNEOHhrUmRhSnY2WHNXWDRlejFWakxGNmZLVm9GWm1mbjkrOGpBcjh5L2E3UGd1N3NFTTZOSHRSNThWcmtYajhHSFYxenVsMGY3YkQxV3ZZc2NzNHk1ZS9hMzVkT2l4c2k0TW4wbTNRV3JTUWk3SDNPdGg2bDRGNll3UlFyRXhWVEtEUEZNZGFQVXFPcDRTeFcvMXF0NkNDYlJ0WkhPNWVtdWYrWmpzVFFBY0h4SEhJdjBTbU1QYitWN3p3QlNnRVExaTNleGVKNytGMmljb3BjeU12Zy9FUm1wK1c3ZzkyZ2I2bWV0Z0RIWHVRWVQ2NG11dGUxODFxZFEzbm4vTVFucVIrZllSSEFSQlhpZU9CWUt1MW1xNEZ6VmdMbjZURG9KZlFjc3ZkaGY5cW1TcnU3d0JsK1BNZzU5WFExQ1g3NzdQZmdFMmtSN2NpbXkwZXVhbDhvem1VajZDQlpHOG42cXpsRmJ0S1ZUL0NadTUvTm03cFQvdUtwY1htU1NmSlV1UFlqVk8yKzdpbzRtbEVremVJcmlqZWxua2NESlpUUzZ3aXk2Zi9QM3BzMUtZcjhlK1B2WmE1UG5BRXMrN1FuNHJrb0xFRXRwVnJVWkxuNUIwdTFXSUk2cmFqd3hQUGUvNUhmeklURWhjV3k1emUvYytwaUlub3NSVXh5K1M2ZkpZVmNxSXZtMmtoSEUrSW9WSHp0TU84cDgybjNhYUVieW9melhJMWNaQ3hRV3czeC9vUGp2VGFvMytJNG9pdW5ibEp3YlFPSFdrOEtBcUplY3F1RGVxNzBQRCtOUDZHZWMwMk5GT2VSamtGejR0dG5RYkd5elZlejhlOUl4d3VFaG1PdUVyMzBEZTJYYlU2bzZqZHhOV1FJSmxEaVZXL1BhVytOZHZCYkpMU3psOFhxTkgxT29NZzdtWW9PVTlnZGhaMWdaRzdsRWFMS3ZjdkZ3VWlFMkV6RjR1dko2cTlSK24wMVRLNmhrZVRRamZTaks0V3hYMTlWU2NrK3c2dXI0UEhJR2EremNaS3RkNGErWHRtR0hmakdDZmJxbSt1MHArd3RjM3R3bC9nYXQ3b29ZdkRleTlXOXRWa3Z1Vjl4cUhIWDQ0d1JTSjB6OEhvbTV5dHpyb0Jja3B4VmdlRDM1WFNnb09tTXVndUFTNGFxSlRiZC95eHd6OER2N1MzQWhiY0VQVlkyWDJqdDQ4KzM1ZmVESWJhZmZ5VGp3MEFSZnIxMk82NjVldjV6a01pZ3hqenNldHRyWStaUjVsbXBFMU1qTndDbTJxYS9rYzRRVldoVmV4bkxEZllOZWtidzd3RzN1Q2x6WTRDL2d6THhvS2VZYzdFalR3Uk5tWXZhejZtQWJCTVV2cUR1S0NOUit6a1gwTXQ4aGVhbW9MeE1CRFNiaTUyUmpxaEswTzM5N1VET3NIYmdxcWMyL1o2cFB2ZUhNK0ZwUi85L3BpTnROcDEzM2t4Ui96RVYwQnY5M2c5cjJ2N3cxaFBHMUkxdEUrb2hlMWZLME16RTRaMngrMjdzYldkSzM0azJHNy8rZnVmZFd1cGMyWjVlbjVHUXE2SmR5OE5KUFNydmhlVDVONHVEZkJ6WExJbVQvMjFHclg5VGpiZmU3OG82ZC9WL1Y4Ykd5MW1qMnZZOTRoMUI4ang5eURId1BxTUlWNGxHcU1mbUt0WVRzbm95anFVTHNWVnNHMmhWMDZsNmJ4bGJISGRuVExHN2YyYzU4MjQvVUxQYXp1dVYyQXZIUkFKeDB3c1A3clhQOTdYUWFnMUR2M2NkNVRmaW1DR05PdXVsN2cxWEhNNVlUU3huclJSVTB6aG1FOVJLb1hOZXFLVWRTZDZtS3VuVjNJdGpqMTAraXhwc0ZZYkU2bzlyeDU4VGlpNHE1ckNzSi9COEdyODhad2drTHprdTNBaTFiRUJBRXhiUkE5MnJLU3BRbnZvR2lZTmRxUjF5Q3V5MFo2SDh3dWYxQlRwcVVab0wxbUQ1ME42M0NTaUYwTzRwd3R1L3NZdllyT2dRUnBYaUZSR1BHV1dTUlpZUjdxRGUvYzkyK2R4VUtodGVkL3NuYTRGWEJLY3hDK2NnQ0E0cjFYUG9QbGNZYi8xUG1FZjFrSnpWU2lzQ1UyU3ZjczBBNXdLK1QzOGZ5anFMQXdKdlBReXUxc3BVYmVlMnROSXh2dFpuWUovaEZYVE96My9TUzVhUDBNdHNEYmRVSllFcGhOK3VnWmYwVFpvcnN0U0toU0xISEthK0F2MVhmSmFEc3NGdEJac3JOWWdvVEx5V1BtVjFTVkEybUxQeElXaDF5eHp1OFA3cGQrVXNsNFQrTzQ3L0NRS3NwTStBOCt0aG1MTUdycDF2ZDZ5RldyMmRxeGlTMm1NRDJCSkZFOEZkc3FWRnZuRTZVL2xoN3B4NlNCalE2TU9TOE41cmkrNFZUTXJsN3cxanFnUjBLeDV1eEFDdHMwY1J0MUZmbnRXdklZekJEVlZReGhlT3BQZzZlQTRhcDR5cFM5U29nSUdkMmdhS3MzeHhVbDJuR2kxbG1XZVhFRmVKTVRnVm5qRWxGcmJSeHJGdXhtNHVxVlBWV1VkN3kyaHZiUnhMMXg4WExmc002K21yeEhYQ2E2RTlxYS80aFBYT3FTZkFmdExYUTd4K3F2WVR3T05NNVcrV01ZK2R0UVlPaVF6M1VyblhWSzZQc3A3enpYTmpUM3ZScjVYWDZWUDN4NWZOd3U4UFJmYjhPZlQ0MmV0b3lXTXozcGJ5Zi8yY2JQN1BuU2hMTDR4MysvZGYvM3RRbGl6TEd2NXVsT1VIb0Rpa1RzSkgxQ09ZcFNqR1Q5U2xUNVNpWlhMZFFGTjdLZXJneStCak5TMTUzMHdOczJ6SlUwK2lGeW03VzcrYjRYZnh6dWNicDhENzJDeTgvSm9GRFg1UDBnNndPbnBjOVFvcUZubEdUSi9Ybm1EVGlRZVpaWndtZURYaDYwd2txQkJ3RlVkaEFhczBoQXJ5Tjk0ZnRhQ1RGSUVPMmlXUzBlaXNyaUFMejNhdDI5OXhIcUd4Njg3UFhtK094THowVmN2dm1XWWF6ZStiOTcrbG1nM01aeHMvSjJXZmM0cXkrUzdiVjM0SGovQms5K1YvS0lHTHM0ZFpqKzFHQlAzR1pTZHVTdzdkbFRLWklpdWRYeUF6cjNOTWM2UmxFYkZTaXZyNFFpUitJUksvRUlsZmlNVC9KWWhFTzFKRXR6LzVOdWp2T3pVUWk3M2NLd1BOUEJWOThKNGd0cWxCWlpseWIzSy91Vkxkd1RyVjBrc1BtWWRvWmZXdWVOT29wOUR2ajRzYVJpUUczTHByRkpMT2RIRHdDenB0UFlZWTJ1TFBzck1Zc2lPMWs4RDFvSnJjd1h2bHdWdktzVzM2b2JkOFdpQ3FQMGlyMUhCMmx1Z2xjUjdWUFA5Y09YcnFhVXU4Q051Nzl5bkxWaFJob0o0T1htdGNFeFV3RU1mSCs3TlZxczFhTzJNdjgrbWZrR3RsSG90MGIzbHlTQWRpZmQwWEsvZG41dWZjc0RXRytNR0xGTUZ0RFJadWE3Q2pTQ2JOTmtJYzE0YXdqcnZIeSs4aHVxSmxlcWhVYjVScE83ZERndnJFY1NQMWtId0FBclFHQXJEMnMzeDhoL1B2UlFIVnFVcXlTdkZqOWdsYW9RWlVoN0owaVdZUjhNNTk4SzY5WU9oQXZPRVliZEZ0b1pSV1hsamxCTy90SExJdVhMc1I0WlFUSmcrWjl3VHRrdXNZVXczbmVORHJ4RzUvOVZxcCs4N2xaWU8rSm5wOXFuMzZnTGxZRDBGMUU0MGRlaTBjbnpBZllYeCtqTk8zNWZmREpFUXZVd0hOaVVkZDhiV1JLTXVvdDRnSFBSUlVvOWp5eWhPTjkxZDR2bG40M0ZxdllKd2RjN0liOUxVRG4wOFBWQTNIektsRHZQKzNmcmxtY20xRVZmTk95cjJvbWI4ZllYV2RGNndJT0UveGtzWGFYSlBuQ0h6ZlZXOXZBT2RYeEh2TXp3THlhcnJaak1UZGZoUis3eFJmMzIxZmw5OXZvbW95alJjYWN6YlVqL2cwNHFxaTI0ZXZLYnVHOHMyVm5oYnp0QnhGZVlaT0VjZXp3ZXVEVU5IM292Vll2U2pYZFYweVhhMWhTT1pLSVBqOVowQSswbHlNbTE4a1RySmF3NUI2S2dkdUg1L0ZnMHJ0SW1zcW4zeWpHbm45T3hGYkRESGhxelFIckVKWTB6bnh0bnhPeCtya3RhRW5xTUR5QlhJdUJBYy9rU1BMSEpDejdKckg0TFZ1VFlVZUdkNzdiRlZwZThuenh1NnVjQXdaMnNZK0hYU0QxaXZSVE4vRDJkVWZMMTVWWVZ2dVdYQ0dGdnluNzM5VE9mWU5jV21iQTZpZmtIRTRMbndKaFE3RWlJT0ZhM1JpWHcxU2hnd2ZxRXBhcWRmek1qN2EzZVBpcmUvQk5iUkl1SCsvREhjbkhHc1pLV2dqL0dWSWVzdEZ3ZzJVNlRQSFZOWkZ0OXJqSWJKTXRQTmZOb3R4OXprZGREZUwxK1h6WHcwUjZGbmN3NURLVm10NGNNRnJBR0p4cWlGTXpoYzdBczBVSEFmdjdQNTROMURES3AxemhIcU45c25UK0dQeEQ5OG5HNDVSemh5cDNDZnJQa2NjZCtObmhzZkJOazdSS0JJRFg5VTJ0am5lRE1XMk81cHUvaHgxejVEUHlXTHhLdTcycngvZmQ2UEMrUzM4ZWpWM3dzOXBydHR4RmRISW9WTWJuc3NscU5lc2RwbWphU2tpZ21qYVVnUWE1OU5QVVhUa1BTMDVnQnFZRkFvT3phY2RDYlh4T1kxRTdlZGtycjNvU0p1WndsNHhVR2VvVXhiZ0JQa3pVOVNVaVRoVWtGSkV5RkttWUVWTW1zZFVibjlGcnpkVWRDSDhNVnNlcyt2UFJXMDRFOW8vVWE4ejB1ZFBOQ2JUUVBIQTc1YmttRFJXb1Q3T1RkYlBiUlJzcGpHcWczL0cyMUorNTNSYk5rWWl4SG5ldU9WeXlOV2Z3K2UvU3hlcG1FK1UrQ3FYSWhOcnM2NVU3ZUQxUXhtNndxYmNCTTFTK0J6RUZmMGhZNkVDd292cWloM2ZwekpvQUJLZE9laVdVNFlXNmIxNFVpMVVScWxHdW11RXNXT0lvanZiTE1hZjBWRW40OUc3WHBjc0hRdjRESTRoSEltZzFsMGpYSHRaWG9qZnN6cXJzYkcrUXp2MGs0SnY3KzM1VHZMbFQrWEZiQnlzcUhOd1ZSUmM5V0JRbVJKR0o1NnJuWjFqYU8yUzhjak9ZVjFGZ0dKOFJNMk1YbXZyU3UySks1MjJWbXUxc0V6NTZLcUFrT2RSTUZ4dEU1L2hWTFhEbU5BWWlEd0hvcC8zSGU5QkJ6enUzckk0NWdPRm5GODRkcldNTUI1MUFmMnd3R1BrTSsrYTIrY0RyVlhEMk1lRHZyeXo0SDZnZnBMNmF1Y0lHcjNBdGlXSUxrZEYrNXZ6M21qanVYeXpubFErenMvN2dZTGpmR1hyZnNwVFBCOS9MK3BBVDZDUnIwT1BtMFA5NFFINlVhU2Z4NVFCQW5lOTRyN25xZkM4T08rR0VyWTY2ZlBSYTdDMXRSdjBJY2ZaRVJXWGpQRXN1RGdIQWQzRUN1U0tPank0MGltMGpLdjltZHlIcWdFYkt2ZXV1dkM4dnVZL252aEdPeDJvYU9kSkNNLzEyNzVrZGZWVGkyZEdVNlltLzltc2ptM2xaelRrWXBUZHdMMkhxRTFWUFVjeVpybDNCbzVoQm4yVU9OT3ZHT0gzbmYyWmZuMTlWQ0x6NWlJMTRjZ3hmTkhMZmIzeVBiQ0F5Q1BxVnJZNXp1ckV0MnRmemVySG4vVFh3TDhoQmErcnRmYkRqVTd0cG43ODU1OEh2QTdwdDczWnB0NXlXOE5mN1B3YzlQVURzTmw0TDlPSytnYmVEK2NSV2ptNUZtVmdxeUwwNVdodkRQNXRTWjNZYTZFOVlMQm8zNDd2RWNINEFkdXNGdU83MnNOTDFZNStRMmI3UkpRUjExOTltU3Y0YkEzM29Nb2xXUXZRdnUyZVkxazZDVDdMN0xJNVEydVR1WGZxMDJKQ3poVVNsMEJlaEJMS1NJaGRxUjAycVFPTlo5YS9RZDFTMmJzdEZQdGNuV2Z3TWorT1ZRSG0wSGh4ZjkzeFZTbldjTnhaNXp2OTl5OGphZFBYeGY4YVQ0L3B6K21xdExZRDNvVkdPNjJ1ZTEzMXY4cy9TMWxEZUI4a09BcklqOHM4WUtycU5HVDk5dkdhRVFFbGEzZmxnNHYzTnRJL0NRQ0pEYTgvNFRXNWQxdlErNkpzSWM2TFdOVVR0L1ZjNVVWU3JyVmJxZjk2OVZ5VHhzY0hNbW9NNVdsSzJWU0RDcDN2TEtjd2g0bGxyaHF0QWREaTdZb1o2OEpYTzN2SEdKZW8zd0R1TUFha2JyUDllcGp0RWFBU21MRk1SZGNZNG56Z1lDOXpqMm92b1hpR0hGZFM5VXpUd1V0dkIzdld5NEQ0VnRDOWkyQW5UbHRMSW5GdFhlOWNuS3VPMDBGVjMyN3JtbWovdG54dXYwMUs5N1d0RzRWNzN4QytEVjU2ZGZZMHdNSFpVb2wzZ1hxZnlrbFoza2Z5M0FvZkRaeGZSNmhWc3Q2L3dYdHcvdFZDd0w3MVZXVk5jUkxEaVRndktOclk2bnl2OStZN3hxdy85K3pJRlpBcXRMYTVhMDZJM3ZQS1JwMmVQbTBqMUxQMmI5MkxPUVh6Y0pLd3Z4TnRkM3JXRi9FZnRFL0NzRGxlSW4rNExYbDdtOEZ4ZlkvUW5wdmhLQ1pUMFRIUmJtOG03ZWV6SHVmcVFYN09vV3Qwa3ZlR2MyaG00RDBZMUVSWVRMRzNEUkY2NG5YaWlvcnpZR29iT25qVThISEYrYk1qM2pSMExoWTlMcmRlOHB6bzBxcFI3Zi9mb09jRXZxMzhQTmRtdldSbXJFaXZxT2R2UDFPM0gwOUJ0WVFxbFFUdUtCUmQxamYvSWU0MVhkUjlaL2E5Tk1hb2dTMjY1Y2tQZTc5RmxHaUVndHJzMUUrWkdrR1c1MllLRloyb1N2R0xWNHZGNThwRUNnSTM4aUYrY0lnWDFORlZsWThjRzFiYmovd010ekU1bHJKRENhczV3Yi9aQkN6VTFuOVZkdnZmbWRPQ1h4anp3cXBRUjJ1RVk2SnhHM2R0d3Q0MlVHSkw0S0VSWnpWV2dobk5GUmZ1OGUwbVdFZDhKaDRZRnRoUmxjVHYrdW1nYndkdUg0WDQyVTRyNnh4a1BaRllFYkNZQWVTNlJWeEIvQkMvb083ejRyMHIvdkp4ZkJPMVExOUY2WWppcXIyMUhZNU1GRHRTKytCTFQzczdDa05YMWRPaUp2M3Y4UVRQbFREc2c5dEhlTzNSZlVVT3lSamYzSE5yeEdCSzMybTBabnJTUTg2eHEyTnRCNjRhcmdpMnJKMVcrVVBmVWdsaWlpRzV0OFN6T0g2Uk5RY3dEcytuOFQ5ZzM4M1lkWE50WjVsYTA5aDh4cFJWSnNTelBNL2YrenhISStPK3JFRUZJMU9LSXQvWktLLy9tS2ZOOWtyYVIxWjIrMUdVMVFUL092TisrSWQ0eWVSeHM1Ky9kaFZQM0FBYjBocDlET0x4ckJjUGVtR1UxZGFKSjJGcW01TWRxRkt0VWV3U0xrZWhydTFJS1BUNlk2S295eW5KTklpUDB2RS9QejdpL00vekdHazg4MktOckZVMmhyc0NwbXhTNmJ0MTlDSVVPZWJpTTFnY2lvTW9ybS93TUdtVllITHExWklQdGxyaXc1eGh5WExGMlVmMENJRzNTSExFN0xxRGJnQjlPMVliOHBMTE9mOEtmQzVTVzM2RmVVd3c4bDZtN2grbVJYVXhFdDlDL2NvY3hwWnhKSi9ENDcwZUV5OHUwOS9ZSnI3MjdiUG5QTzZ6MVU0SU5jbFcxaXNuamhCZFdYU2pVNGozUVhoOVRuckd6SC8yM3I2aHkrcjN6emNWS1FOYjdSejkyMy9QZTEvUDkvY1dQYzQ3M1RidGJVT2xxc2wxbjNlb3NRU0FmU2J4MmRvMjJpSHIvZWJmT1NFNTRYTUpMd1hVNVRKTWUwem1rbmFEcjlYQVQ3OVFnM24rak9kK3BwNytHSjk5WHZrZzNMbjlDM2NNZk40U3hZOHV0OVo0NVpLckt1NUgycnVCM2w3c0puSm9SemJ3OUN6REJnNHJxV2M4TFdaU2UxZmlKWCtWLytxMTBKRnhra3BVR0I3cnQxNmlmTS9WSXFpL1ZWWS95cTQ5aE5pbXFJWmFKMzg4NHluOGoraDNQc3dMdnBnM1V5VWRuS2ZKb2hXZHRwNjA0RGdxQkVQalJnam5XNnVxdnBKOW9Yb2hyMXpBK0VEY3c3dytDUWVENEQwRXdLWmtPUXYwUXcvQWEydkV3YkRTeDlUWGlwaXlobk83VjFESkkzRmxPazQzaDVFd1JCTmhyeUNTRjUrOTFwbE1rRDRZTFdYRnFxTkkvVnZWZ3YrTitRajljVUVORnJDM2EvVGhnQWM5ekRYZ3hXZHFwR1F0Yno2UkM1TG5LTzRMMkZsUURDNWladjk2N1hhQTkvTERPTVBTVGpjSDNnUHZMalhoRWk5alQrMXMzZlVrWC9Oa2ZMTGNacDZPbWU5ZXdseWpzbHl5aWs5Z2poY1RRd3plbzA0OFVNYU44c25iNnNML25EckN2V3JEMVY3TDFXckVsZmxKUk83bkI1bC83NU9YN3gralJQWmZrd1hqdXl6TTZXWmJNYmVJb25yRHZIbEdYQ1M0YzRSNGR2T2U3WHd2K1E3ZTFIa2ZaODM0MFkzbTJNZjRNWXI5ZGRTYjcrM2RmUm9yUm5DWTVEbnN3M2U4SnBFL0t5bzBoeituYzRvTFltckxjMjJxSTcySWVTL1I3ZmlucVRuLzI5V29xcjJUTCt0VHhLYzZXdy9aWGc3ekFmNVdjSVlhRVZ6SFZGK05GK04wbkw1TjZpbGFYdXo3L0JxRWZPUXlMcS9iazY5V1Q3d2Fid2pqNTMrSXQzSlhXTnh5MHJ4UTN1VDNpVS93MXoxcHYvVVVPL1NpTUhwL2tGcThJNFZIRktIRU1ldzJwM094ZHd3L1lhNFdHUzZZNGhNSlZqaXZBeFZxY0ZJbmRzR3BzcUM0U1h1N25SaHdaVk1aelZjcjFvTm5QQjNhM3p1dFNtTHdzOTZ3ak1kLzUwTCtZSXZBZ1FEL2QvSGdaMnJJOXRZMlRxdUJxa1FFMzA5NjNOenZvM2dGbk5ma21oazhyK0M5UHlINHBMNStjSlA3TWMrVnovaU9ldXA1M090S09uaHh1eTNDSjZISzNpbDdiUlRkd3J1eWVQWjVQVENDd0VzQ0Z0Y2ViSFcrSGZSUDMvTjRvN095cDgvQmorbnplaWlSNnc0VGIvR3pmMXc0cXBLKzB2ZlIydUIyZU54VTFYN3hkeFRxZ3RrYU5jZjg2M0hsV21LeFVkY0wrSHNoOTd5Q2UyVDRQQmlyYnE4ejZIcHI3anZXdzBUKy9yTXJieXh6dktIdnpldDEzZFdWbUxNWUszS0s3aC9FaFJVd3BrdkNzWmdzZkNrSWN4NGE2NDBUTEFyUlVVT3JOMjcvdmxHUElUMVVocHZJYTB6MW4rMDZxMWVSNXd2MXBlRGdxdnJzNHU5ZEsyTFBQLzk5ejUwZk4vWVd2STduWk95eTMzRStEMHJWMjFtdGUxR3V0SzVMS0NZOVozSTJYcDRQVjNqVlRJdUgxTk1DSG92aVNkL1p2dlFyMCt6aGNZbE12NmVMUDljTy9lUFZPWmoxdXdGRHFtcWl0eDZDM3BVVm9ZaTROWUxtRmFzRlF2M0RqYlN0ZXcyUFhZT2JZQm42Q2orWG16MlhLL1UyVzlXQmQ4clYyd1l6VVp1L2hmS1BlY2pGbHlydlV2YVV4MkJMZVZqaVFyWmxOWGtQOG16QWpBV0U3NXB6T0xqZUZtZ1h1UzBOY3RFcDNkL0xlUW0xbEdFRHJ5L3ZIT09xdThFOStsRGtqREFtdkVQelJXK0U1VHRsNHplZytoUkU3NHpWZUpGa204TzJyd1pNcnczUFJhNmVvUUdtSEhoWTVuTTg2TkYrVW9rYnBXVVNQUUJMNmlTMmlsYjRPampHdzNHaW82STJ4ZVptZXcrdEVRVTRoN1ZNYlFNYUtCSFU2ZkIzLzhJeCsvdG5lVFNxRm5pcXNuU00wN1pLVytZcURsNVNqcFl4M0xxZzY1bmhpMGtNa1dIMmh5bjNITWg4dXVVMFVmdyt2UGZUTXdoNGdTdWFwOEI4ZmpjUTdBT3VXczY3YklKQmJsTFhxSXNUaGpPdk1SNFFlb0djYzZXL2NST29CNlRWdW0xRi9SWGZFQ3ByZHVWOXpIcjl0Q3dlejgvd3g3aGlNcXhadzdrNXl6QnFCV2RKdGs3Wm1pYm5QM0g1cGM0dnh3WERNSlhuRk5rNW1JRFc4QVBtM3lYdmtONnZndmNLbE5pQUk1SzNGRnRGTmN4QUYyaEpOVHUzbHpHTlg2MlRVZWdQUTI0d3NJM1RQbDlmYzRncG1TT1ZBN1dLSUhSVmNRcHo5RnlmOVJNYVZsV2FuSityYnpkdzJManoycjRScnFxZWMyT01SNzE4bVl2clFXdTc0bDdMdGR6dXdlZlYzaE5idzZPaktvMTVNOVZZKzA3aXFVSGdyc2Zrdk9YV08zTVNzZzBsQWQ3MVVrNUJKNU9lVFk2cVNQWlVia051b0g0SERBekx1VzNvQ3gwTDJoU01XNDNqQjFjTlA5Nm5rSGZGNUd6dlNLUWZUUExYaW5NTzU4eGYrOGZYL3ZHMWY5VGNQN3dJUlExN3YxUGJzRGlzN2gyWTZZcCtHMXlYYUpKeTJxUFFUeVo1Q1ZkWHlYSTM0bUE4bXM3YnZaSFFsbWZ6ZWZ3WTkyOXV2WnYvVVBmdkNFVzJPUXpkQ1ByZmV3czBPa0ZERXA0dis1dk5PVEFTSEFUc0lVbUd0YXJpRlVvV3dXbWU1WDhjOXdqdmVXSVZyN0wyUE83cmdTT2hlTmF5Ry9mdXF2dFIzTFdYeFBmaFd0NkxZMWljTzAyRjhFM3ZkdDRtYzFFWmRabTdKUFIyc2p3engzbk1GNzZwNGV2R2Jzdkw4SFg0V29RYmhKNHNRenk2Nmp6RE8xbFRlWVAzK2NyelRmVVR5OUJEMHN2SWNsM1dYMXJoTTREbXZLRHA1RVpvUzNWTkttSjNmSzEyV01VYnEzVFNhejZmcTUyMStQYzlBT3Y3VzdSMWMvMWNtcGREWFhRTHovak0xZEEyMnVDS1pXZThQN3llOU8wTngwbjIrN3ZFeFZSSEh1RDhtS2FQRXIvWGNNK3JlK1puZUthbVBQNGNCMVhvZjNDYVJIS3RubG9EakpodklMa3hWcVNQd29uSjRVU29jK1NaMWpIdkpMWndvKzlGSjYySzg0czliMXFQalZ6cHRITmIvbTJjNkIzT1dnM0hxcUVyMjYwNVRzWnFEblZDTy9TSVRyUmM3S1BTbktBMXVlempUaXJQZmJ3WFFZOEI1d3haWGI1aVQycnVXTmlnWm5MTmNhM2huUHZkcm0yMEY3MTFvekRGYy9qUlBlc21zUkxnZlZvTjU1V1NmWTVibDlTZGpQZ0FjSzdJU3V4R0hZSDFjdDhqSlhUWGV1SWJBdkcxWU82WlpuYk5xbkhEY1dYTFVVUGdVR1d1dFYyNUJUVlQ1cHpaZmZyOGZDcDNKczVxZzJ5ZnJPZ1JYUGZCSU85WjRyd1FQNnNHNTljV24wR2dYVkh3STdqWks1bVRQcmpDWXplcVhKNXhmQWlhVGU5VDB0djk4Z3o0bXowRHp2b01EZlFNaS8yTllpMDR5L2s4NXNseG9jR0hZMHM5SFpYMDE5eU00M25hVmRXQzczQjBMdGRiNVg5ZlA1eFJWOTRjazlRZkh2d0l4WVIvU21KckhQZmJhaGlUbm1NbllycnliQ3pZR2dHUHBmN3c0S29uRXFPYk90VUVIQjVBbjk3d0NkZVg2NlVPVkcxakdlMjFYYXFQS3dkY1hlajJHZG12bjR0YWF4VGI2aW0wZTlyR01vY0Nxc1U1dk82ZzdSdnRsYXVpMVVRSzhCNTZ6VW1lNDhVVitvdUJyeW83VjZxdThYaHFHSHZKMHdOZHJyV0R1OVpFMTBCSlpXMnNWUHZycHBZTWoxWFAzVE9saytpMTlPdjZveGU4RDBXZ3VkckYraHQxTXgrSTNUdXBtUkJNQUdneTAvTkhDb1Z5L1lDbWVqTjErVWtGalRYQml6bzdWMFZKODFwc3dhK1NxMFg1QnkvYTcxeEpXYkg1NUswUjZFSUJIbDVGaVdYcUIyOVpOVithMUc2Z3Byd0h2Tkp2cURVT3VxVEcrNXV1SFZmcVZuL3kybFNMdW5vTUcvYU02enFKWjE2UFVoamJGWGxidGVzNHErbHlOZm9IMW15cGh0WHUycDc1eUg0N3lXbjB4RExhS2ExWHpwMGE4K0J5SFlLYjlkeUxsQmp2S2ZnK09Td3Z6VzN3V3JKRE4xSmlTNW9EWDVZL042dlhGc2tETE1LUnJZakQ3OHR2R3RhcmNuemlJNTlKblQ1SUl5NTdZZHlyNm5XWE5lVml2QU5laWo3NGN6S090RTcvUFFSUFJZbzVqVzBWQ2JZNTNCTnVXS1crWHBOeFQyeERXYjNYSGFOU3JkN0NOZE1xZjZmbTkwbjZjTE9IUDlNTW8vTldmMjl0d1ArbzFkY1NDcnFpWmUrcjZHbnR6K2JvYThtK1RKNTlWVzI0TkNmbTU0YVNlSkhTdnA0ZmRXTG1yWHdiZTFqVlE3Nkc3OHF2bSt2N3RFR1hIRFM1KzJQYUcrakV3RDlveWNDSHp1c2VHZWF5Yk82bE5HK2h2TGN3SGZTVXlYUXFUM1Avd052cm9YNWZtTGp0by80d2NOZmFOdmRKYnI3UFZQWnBTczZyQy9kLzZpWGduOWZVbDdMQW4xRTRicmJYdzRNN2xROHU2T2N3TDB2ZzQ4WnVTOS9ZNWlDdVBKc1VmVU8wRjRLREQ1aDg0QTVzN0l6SGhITXBsTGo5RU9vcVZuRU9rUHpPbU1TRHJqd2t6MHZodFZOK3VWR241UzZKWHlQcHF6R04rRG5qeGZEMVEzbmVXeTJJWGhOL1hoSXZYYXBUQ25YZktueEE4M3BxMHh3cng4ci9sdm5Dc090VDZpT3NCcUpyS0tBRllSbGtETGg3V0pCYUdjNDVpVDZOYmVLMWVVb0hxcklFN2lNWjM4SWNHbFhuYVhPaUZ3SmV3b3huQ2I0WTc5TnNMNjQ2SDg5cVYrTkVTNjJuQjU1VkI0dDQ4NGQyencvZENDVjEvQTd2Zmk3U2tIak1HWHFmYVhCa0doMkFEMEN4enpRbWluN3M2K0w3ejdISTJUb25OVnZBWnc4Qnl6cm9vMk9WTGdLcC85aUhvc2JZY2VFWTFtSVU1WjdFbzZnd1JzUjNzWVVTRC95elQrM0JTdy9uMzh2TU41Znp3aStjSytMK3laeTJiNDA5WFBkdGVyejIrMGdjeGpRc09aLzVrbWRGT09MZ24wYk9GRTQzSzhQeHd4Nm84blgyRVB6MjNVaHJzbCtVK3JFMDhXVnA1TS9DeFVlV3FkMVRxNnIwWXVKaVJWTFB3MmYyR3JobFJ5L3FyTDFJMmVNeGNJenh3cUU4YWVCNTRqR0pkS3J4MjE1bm1BdDZMVGp6bVllNDFLYjRrYWUxbDJSbkduZnUxWmpIaXB5NGtpNWFFbmplUTczSlU5R0hZOWhiS3lsOEJ4bGIwRVpVMnBrblAyajU0SGtDV0QzaXU0N25PV0Q1eGRBeTJsczM4bFBhTjJIZTZNQkpxOEwxRENnbXdaZUNrR0lTT0svbkRQTU8rdnQ0RE1GblcrMHQ3QllLOE43cnF3amZFejduYXAzTjlqVHpqYys5LzRrZUYrK2pudVZuOWZkMHhzR0R2VDN6YjdjTjhlajNWdzMzOU41eC9GR3BEYmwxVnh6L3Q4b3Zzc2ovbFVkb1N6VTkyYitoYi9GejlMTDFYOFBpYTVVYUxnM3oydHVjcUNyT1N1WVhubWs0OEh2b3FFdGlON3hmb2Y1UXhQdTFIaWs3VDVydkJrcW1YMW4xTEVKM2pmWlY5emFhUGkvSmR3d3E2MHlEbFIyNGZTMGNWRjVUUm02MGo5MldIejhjUzlONHJDRjJJN2plUW93YXhvT2VGcmdHMmsya0RJTzNkWmR5NUVyZlk5c01BdGVVZC9hMC9lRkt3bUVpS1h2Yk9MM1V3YUJlYVBpVitpbWM5K1dlTmtVOUl2RldYMjVqZHM5NmVNWXQvdnZxcjFHeSt2TzFHN2lUcWVoa24wRzdmZUgva3piNHFScENiMi9rWFBydHc5Wk1qUjR4cVVIZXFMMlY1ZHQ1ekZ1VmE2ZGxYSTNSVkdaeFRkbDdZQzZXWVB1cTlRUHI0bGd2ZWNhQTV4c1pZdUIxeFYrMkdhWWwvZmFTKzZ6MEpkaGJWM0Vab01IZWJ1WVZ0OHAwL0hBTzZZRE8vQlcvT05KN1pYcUFjSjVTRE9GcktaNldlczBCZGx5MWNYNXp1NVphbS9NRzU4emU2emZGRVdXZjR6Vi9RU3VaYURDQUxuTk1OQTd6OTFKOEVKNTdpVit0MGNYT2pPUDd0Qzd1S296OW1wNFcxZkdvL01FOCtCcjdCekh2UHFZbFRyMXhYTFVqMmozUTNKSnNKUGNIdlZ6enpwZUNBM0FERExGMGZYTzE0YTBOSHYveTJwUjAwVFdmSDRPWFZpc3c5MWY4Ti9UdUdZK2lUK29xb0QrSFl5cU9TOEd3S1JrV3ViYzlXT3R4L0NqUGdUcDFpY3Y1ek5VU2N0eE00SVArSWZHbHNDTmw2L1pSVXROcnFicFdxd2JnWjlFTVp5VnZpQ1pqbUE1NjJzWTJ0RjhROTNaQlovbm9RZjNqdUpqZ05XT1FmODliL3RaWHRRM2tMdFgrQ0NyMStId1E5bDdiNHZ5enFXYTBrL2NzK1ByWUVlOTk5bFJlMm9ZZnVNdC9HUll6ZFZzb3NTUlVyWEY2cXpkRGVSVHpDRW1PcVdVMUE3S1BjdHFudVo0TnpxbGk1dFZZOFF3elBTYTYzKzVzUTFsNXZQYUpkRm8xOENKb29CMmtKTGFFaEliUGUyNlp3N1Zkd1BRV2RGVW9IbWtZV2hMYStya3ZIVGxERjVzSDRRQUlucTI2bC80Yk9jb05jaG9hRHpLdnY4cmFYVDNPTXJ0dTdzbFhtYWMzNTE1Rjk0enhQRUlSMXk4UUhEVk03SzU0dE15aEFEaVpEQnZpRTMyTGxuNXdnUnZEK2liSFdodzF2RDZtS3RyQloya2ZFSHFqNUh0NXJRaTJ6bmFncWRIYkQyZXJ5V0cyVWpTOUNwdlRIQ3RSS3krOGs3ZFIwWE9yaFhuTllxWGIrbFhoNnJiM0pUblhTcnd4NFJ3cCtUdDV4aWpmTzIrL1Z3Kzh5QStyOHBVeXZBZXM1L25wNExXMG9WN2ZLeGE4cEdkcUovV0VzTWRqNkdpTks2djFqU0xsdzVMUTBlL0JQamgyVzFxYTZlZEp3ZGFTYnV2RlV4N1NpdFBmb2ZYT01QWU5sSTQrNVIzTWRBNVJxVi8rRmMvZ1RMOTNWc1FiRnp5d3JQek1DcGdXekNqWDZyM3RQOGpybkJET1JxNC9iSTQvbzlYQzY4SFU5bFBWQy9jVEZzNnJNejlnWG5NaE96OCt6UUZxZ2oyNmtyK0EvNDJTZVRua2VhMGFSdGQraTBOMElNOTV6ZytLNmZPNTAxVGpPSnNEMHd0djVsenIvTGJYWEVVT1J2ckVEdkRFY0U1T2NFNkFqZXF2bUdaMGZnOElRWjdFNWoyYTR6MmdFMUhkcFN4bmZHQTg4K0ZLSitDa1BQYmNBSXp0YnppUGlFYUxKWFZLZVEvM1h6djg4TkZRZE5YcVd2WWQxNjZKSDczY0s2WWszeSt1c1R5dWk0R250UjdTWEYvRGE0dnhQc002bUV4YVQ0Z2ZIY2ZWNWYwM2pITnE2UHplZFYwY0p3YXVBZGkyT3M4Zm56K2taeHNwdTNsRHZZVjd0QTZ1NVBxQkI3VVNIYkRvUkRPTDZGMW0zbWlRRzJ1aGp6OFQrWm0ybE1mNGZWVzZ6VFR2SVZwZVJFL0xiZm1odHp4eW5sVFE3L3JKNldnZTNJcDZUWlA2TUgrMitlRDNOcWlCMTc3MER2R2lqZ1E5UjlKajMxb3RnbFcxMW1qcjR2Rlpnb2NickRQYTU2TjRyZFBXaXNZUFh4LzU3eG1PWFVrTFhIWCt1ZCsxcXZCT1pjOCtIOGRkbmYyQmU4NHJleXIyZmtQdWtyNmJtbUFiNHUxWXVkeGZydTIxOU5DZEYySm1na01oZm1IMCtzSlozLzVZR1N1ZjgzQllQRU94TElrZm9YVDAySnlyTHVhZFl0VG5GZThoZXVZUDBXcmc0aXdjbTd3OWlPUHRtRnBXdTdJTmZjcDhtSnZHY3JldXc3d2xPSCt5SlA4YjlSU3U4RWRpL3hVOC9ET2VEcSsxaVg4dkN0eXBISGxSWjA5ak40SnRCUnhKdUxmTVlmdUJNVnhOZnNkTjc5TnR4dWZqUFk4empCUStNK1JESlNiL2pqVVBOZHpaWGVzZGNuMnkxa21NL1I0cE9jOWZ0UTgrWUZsQy9HeTJucFR4VzhNNnYrTXViR1JUekVSTmZhRTZmSlhSbEk1bG5kcDE1Vm1MejNkTmFLNGJjTUk1MGhubkhiUlRJcmVGcUdaS3hoazkrc1p3NTVqYUJuQzZYQzVjTmRmZFJONjVVbnR0bStESnR2VktjdUhmem9VdjliNjcyVWNDM1dqUWFDWjZpeTFIL2I1d1czNU1kWDNyMXR4cjFJQ0ZtdnVhd0R6eFhoOVI4NjAvZmt4dkRWV2MrdzE2Wmp5bnBhRytTVDArRE9CanVCcnZnM3A5WHhwZFZYM0NUM3NQczc5WmVYOG9mRmZEbEdMQ0pWYzZpY3pYdTBsTVVMdDMwN1Eyb3lwcG5WeXk0YmtidnZmbHdJMElSdjZldUVFM2c2Tmx0RmVXTWR4UjczU2lVNFRQWWhONEZjempKUnQ3aTNqNzFvcXpYZlYwOEZ2amhSOTFkajdWR1hJVGVlMUZuVmFEV0h2cFNoM1FuYTZNUTh6dFhlTXdsOEp2QmYwQTh2OEZiUVRYQUs1bjZuZlovSnJuR3MzOUIrZVU5WEJsMU44ai9QYWdlT0ZobWwyRGJxNFYwSEF2YktBN1VPZ2JKNWJ4Ukx3TkZsWCtZRmRydUEvWTIycHB2VlR5VWF2d0toYmhRZTFkdk5kTmp3dW5qL2FXOGJRblBGMWw2VUtQQWUxZFEwbHU2NlRYZUk2M2ZRNCs1NTlhenh2MWVNMGY5akUrcVhMZ3RiU1cyeHF1cm1JeTJMeUFQazM3ZU4ybjlvelR3dXNiQUdZdndQc3lZR3NvdHAzSDhyL2V6a2x6VDEwWE9CNkkrYTZTZlNsQ3FXK2NibnNIMStSMjFNTEYwVDV0N1RGbmVLVytKcnFHR0hoUitLMm9TMFJyckd1cVNjenB6WUNYQThrM0NPZnFObmQwYVJ2MndlUDhkWWdlSEdpbHhaWVU3dXpQelBtOExsUzcvemRudW1jb3c4QlRQMUU5elRVN2k3NE0vRzhmOVAzQXU3MlA1bnFWcENmODkvamoxdC9uUDF4SlBMb3FFbXhEcjlKYSs1MDRyY2Q0MFBJMVJaekQzZTRYc3A3ZnhwVk9LNitpUHV4TFJIUFY3OHFDWmV4WkhBVHp4QWVQd2xENDZnVis5UUsvZW9GZnZjQ3ZYdUJYTC9DckYvalZDL3o3ZW9Hb3dpL2l1b2MzOTB4QzBDN1BOVitaZCttT2NLTTA4RHpuZkFrUDlxSkd2Vkk5NGJnMzlYT2RGTEpmZ1M2RXRubGd2TVEwZSs5WnAxMzYyVHgvN0RHc1YyOUI4V2pzK2d3SGVNVDd0STNYOXJHV2xodmxvT09jWXZMNDg3eXZ4UStQaTBEYkJlMGNvMTBuTm1yRTZicER2N0RCMnFONndoVTlGanhtRlgwODZFMUJqZVl4dGJuRU5oVFFQRy9lV3lDZjQ5WXJqSWNOZStlRWF0TWM0Y3kwalZQS2ZPeW9aazN0dFVwcmFVd0RmR0ZKbmIxcmhGUnJqR0orbWQ3emViNC9CZHp2Rmw2cnlxV01OdFhhZVZDL0J2Wis4RTc5dXp5MTYxK3JscDdyRlk5dTlybmxjVEZudjQvcTRQTDVidDVIbWJNNmZ6MytCT1dsVXIxU3d0M01QUVh5K2tkbFh2czNlbWJYV1d0OWxOcUczbTNnYjQwOENhMG02OVVDdU1aTUQwZFZWcmJhSVZxbTBTVDNsREl6RDQ4bGp1R2NoSG1Bd0xONnJSR3I0ZnprNEM0N3NkdlNReStCSHQ0YTUvcStwTFJIMG1ubjNvcmpxblhRYXVxaVYraXlsWTF6NmQ4YStVOFhQWnpKdmdiNGlvRXFpbDRyMHc3cHpjTHh3bFdWcFcwY1NkM1JuQ3hjbzVQNjNXZGgzSlUvSER4dkRBM3l3eXlXSmpyeWwzcDVsSmRoVGVXZGJlcVhQRzdtLzV6NVBpUEJNdlRBVjNzeDBWNXY3eTFUeC90eCt0cjEzMEhUSUN4cUlyeW56N3R4R25UTy9QN1hyL1FjWVRYNXQ2VXNlR3RFYXdFeTdMdlVoN3Y0dWpITWVWRjhMTVEwTzlMTjRyMGx2UDd4Ly83ai8vNnhkcUwzUC83N0QrK1h2L3R6OS83cnNQVGU4My84WitxOHIvZS80dWcvbDV2Lzc5ZTd2OXd0MTd1OXM4Wi9TcHdvL09NLy92Q2R2ZlBIZi84eG1ncjdicVFjSFpUeEN2QjhPVG9HNEE1aTJKdlc0OWhKZzNRVWhZZFJ5enAxSS9EZStqYm9VVDRYeXZ2YnVvb2l4MmhUejVWdHJqVUY2MVFtL3JEbjg2UllsOS9iRW9wSEVlZ0RMSDBqM0lGZU9YdzNkNDk5NnpqNkdLU2pqK2ZYREkrMXhQdVp2dldrWEdQSlM5cWNMblQ3bTJXZzJNZlBmdHJldXNjdDhIcGduYWwrNHJiUThhMmdJMzMrL2szbUk4ZldwaVVwZ20zNEJ5L2k2dzRDNzU5QWZ5TWRNMlVZMm1xWVRva21iYTdQcUo2Mlhrc2ZnU1l4eEFMNjFoUHkzekhEZXhaZGc1NTZFcjFJMlYzOXZVYzI5OExZYnFHZFpRNitnZGVXR3FaTzRUdmwxSkk2a0hjQUpzM1VqcGFoa2I1N240MXptLzVPNGNLREMvb1I1dkNGOUZmYjJYaU1wdkpmbnRTSjUvZ1p2MndXb3pXcnRiZDViZ3J4V2MvaXJlejVhYTZrNXpXekcyZE95WGNRTHZMbGRTZG5yOS9ZUDRXRnM5WU9iaWdIb0NIRTZZeGwybmRYN3BuMUNSdmZkMEVEVGNOeFk2NDNZbXFDWllqSDdKb2sxL3cyNkJYdWdmME93TXpSZllUZGx6UTJsSjJuQnNFNDI0KzBqVzJJSE1ZVCtKbnhCTWxEOUtITkxDa0lYYU5YT0xldmVZcWN6Vi9XNnlSek5zbnkva0xjWGNxUlVvdjd6OFZlWGxkWHJLZE1wdmwxOEwzanZTanpUTXBpdEFpdHFDL1IzdUkxUFhtOVBKVnBnMlQrQTlSLzh0cVpMYy9JYjhibmtyWnhXMmhuRXkxMi9CcnJlYTNkS1B3R2Z1RDBPUlM0M3podmhob2Y1RW1BOTJMYUhWU1A1UFc2NXRVS3gxeFFOeGowVVF4MVJjbVBIWFBMNjR4ZHpZRm1CdVQ0V3pleUQyOUxlZVAzOWFPWGJnNGp5ZC82M2ZhdnQvNlllTC9nL01CRXNXUHE3WkZFOW1ySEdJckVsNkt6c2swN2RMdWQxREc4UFkwdEJYdy80SnNsS1VkbktwS3hNTnBrMzAvYWU3dXI4V2ZkYTdQNjFTM3Q5cnI2aVRMc3N4bEdtWDVIcHBWU21BZTVOdWg4aFdhb3kzT1htVTViNWsyYTJDYjhIZS85MSt0U0N0RW05TlpNSHk2TTdRZ2xUSnVENnFkU3o2ZjJpbms5MGQ3c3pzSG5FWWtWOXFEVGtYa0RRUS96Y1BVN2U1a3YrOUtleXFLbmtuNzE5ZmVlYTFOZG5lOGE1VkRHZHZUOTIwQU5CTDh2cDIvTDd3ZGJDb1ZSdEh2eWt2YldUVG9mcmlUdWZSd1A5RmNINnRleHRkWUlQTmRIa2g3NkVkcU5XdHJXVGtUYTd3UVBEOUdMNWdmTGxMY2pBODgzRzJxRytEd2FSZUpxME1MN0swcEhCajVUcjhWKzVia0tGK3Q5YXhRVFEzd3ZoOWFWL2dMZWF5d1Q3ZndYRXFQVjhXYkMrK2ljY0V3NTNpMUtvZjVSMUJ3T3J1eTdsMnU2UmkzTk1yUVAyNVFGUGVOS2oydjN6OHUwU0NlWDExMjRLaEtJUjhZMXp2T2NlQldySFpIeGJZa21hYWJYaXovTHpsKzh4eDNkMXBCNHBTY0VMMDNxRmUzUWwxRG1DWk5wRHRNNHJVUW5pK040WjNYb2hXWEtSNWRvUVIzYzZOUm1mcDZRaTZpZDlLWW5paW9HN3oxT1MvQmpubjZDMzB3MEllcHoyRXQwTm1VWnJ0VXQrZ2RTSERmUlQ3NkNVK1Y0Q1h6Y3RvWThOdE4wSUo3VDBLUHBpYUZqbkxhZWhHQWRqN3FYM3dQNkRaTk5wYjc3YUNsL3M0ejV3bzBRZUZUaldORXhiRHluRjQ0NStTeXVvcHE3VWZ0Wlh0V0Z6SFh5bE4xK0ZOM1N4WnY4WGI1bkpWeUdlcDVuNVRYM2h2dEU1dUdJWXNDeVFrOGR4ME82NkVMdGs5WjErMHdiRmVLTnJidEdCN3dQSUVFWjUvVWpmRGJuUFVQSDhHTjhMdGxFMXlxZzh4N3FPanh1R25LUDZkTmlKclYzSmZpbENkNWo3Tll3OUlSY0Q4eHJvYU9uZGhLLy81QzVpTWRPSUo0T3pXdUh1b29BUjgzckczdnArTnNvNlhUUlhCdnBhRUo4UVlxdkhlWTlaVDd0UGkxMFEvbHdxanczODFvaDFmelc4WHo3d0xIZk8vR2QyL3JkNDhLVHZoZHFaNWFreERnV0poNzNGYlhGcy9XbXpYckpRL0RyM2VmRmUxZjg1UnZEMEl2YW9ZOWpCdE1PWERWY2tURnJwOVZjRHByM3pUWUwxNFFlRjlNY1Q4ZUpqT2FyekhNL0dLaEQwWkwyb1ovcEJ6NHQzQmJaby9HOHcvdEUxWGg3YTdTRDN5YWhuYjBzMXFEb2N3VGR6Y2xVZEppTzVpanNCQ056SzQ4UTNYZVdpNE9SQ0xHWmlzWFhrOVZmby9UN2FwamN4aHh3TVdkRGpnMks3YjU4Y01DekpPdGZ3UGhrL1VabG5OSllJUFNXektOWEQrMUlFZDErbFZZdmVDN3NMWE43Y0pmeWJGenFUWGF1QlR3L2pSK0NvV3RjK3l6VEN2MVdxSDhhVHd1bnJ3c2U0YnFRWEl5Zlh5Uk8rc0I3UGNtamxCMmN4VFZ3TW9PK0l0cm1zRjNsKytRYkp6aHpiT01ValNJeDhGVnRZNXZqelZCczA5endPOHcvYy9YODV5RDV2akNudTgxSTNMOVBYcjUvREJUaHI5ZForZHp5SWlTd0hMQ3FOMGJueExmQnkvaFl5Z1c1MWtjemRab3ZrRDNSVVRzdDJnT0JzNHlQYTJqZjk1bzNiZ1UyQS9hK2xXV0c2YUFickY0aGhrU2gweG92WHZ2ZWxzU21JajY3Tmw3eXZIR241YmoxTTkxZTZaKysvNTE1NzhFNGpMcHl5emJRTDlycjJMdFNXM0Q2NDkyZ3I0a2t0cTdtb294VGVUWHFQai81Y0kxbnlaM2N2MThhYVcvL2hrU1hhQlJ2WGJ2djc4MXBYcCsvaG9PeHBDQzArM0ROOHJQWXNBUGZPQWx2eStmajRHVzhlRjArL3pYb050VWJaSEZQVmtQNzhLSk9QRkRSRTlRZldxU09SYytYeURIdGtHbWtlOGx4NFJnVk9DQUZ6U2VOOXNsZTh2YjhEOThuRzQ1UjFvK3J4bS9VZkk3WGVrZUtnT2VObHl6V1pyamJ2MzU4MzQxd3JML3E3UTBTNy85NjdUNy9NaExocngvSjhWQTR2NmU3N1h1cWQ0WmRiMXZDd3d1dDFqRDBlNlFHM09oY0x1TlhGSFFwOVRmU2s2UGF1R292NHhlQ1hqbkZkUEh2QVorK0tmUEJnTCtESnZTZ3A1aHpzU05QQkUyWmk5clBxWUJzRTdUVkFJY3RJMUg3T1JmUXkzeUY1cWFndkV3RU5KdUxuWkdPcUQ1VGxjOUZGbE9kZHU5VGVyMFY2ay9ubmJkUmZ2M1pYQWgvek1MT2ZDYnNsZG1TeG1SU0w3WmFRNkVzeHlTeENoM3o3dFAvR2c5a3U1aFB2Tjdtc1pGNU1mdTBaM0pCaDdwMmZqazUwNi9HOStJeEhrQ213VTIwd2djcUN2RFpRekV5VzRwbDJicWszNUxlMXRTdGkzV1M5NDdSM3JvbTJ1T3pvQ0xQM3JwclBiU2w2M2hBTWg0MzZwS2xZd0dmd1RIRUw2YWo1aGgrNW50RHRMcUxOYmFzN3hDaFZsMytPK1RMMDAvbHhiVjRvcmFLZGphSlR5YXVkTnBhcmRYdDhjak9ZYmxIOEJuelI5VE1laG5XSTVRUHJocCt2RS9sd092TE82S2p6WHVSNWJWTnFOK1RlMmVjZGZZYzhQL2pNUS9jcUNNNG9FRmVHUE1GSXVmWGxIaGtQZTJvamdNZUk0bnRTWldjZmp6Mnh0UENVMDhCMUZxTjlvcndnZVdVOFJVeXJ4eER1UFdNU2pVT1J0T0tjZTRLaTNtRUJNc0lQNlh2eUkxLzRyWjA1cFBmUU9zeG4wTmUxQkdZUnZOQURRNnVxcWY0bkhtZjhwaWV3dk1pTVlVYUJDVTR2eGJ0ODlGcnNMVjFYUGlRNHh5QnY1cDdEK2dIdkRlNS9kc2VIcGtuUTlRNXVDb0tydkpqT1QySStyelUvRFBaT3NDeCs0WDJSYWJwTExyck1jRVltdjdHTm05ejdPdHFYeGJPaktZYUVmeG5wMWtkTzhqUDZGekgzcE80OXhBZno0cm5TRGs0cXBMbU1jeHE0WnZEN1ZlTThQdk8va3pub1g2UFE4dTBRWUdqYW0vdEZrcHkzbXErQjFMY0hqdzcvSHdzeUQreU92SHJiUjVXby9yeEp6MCtPRDk4b1JPNy9WWERldHZGNXdHakErdWkxdzU5NHRuT3prL3dwck80czNzdUt1TXFucGUzekRBZHRDZW5yRndEK25La04wWjZkQitjTi8rT3ZzYjNpR0Q4M2lNbHJJVXZyZUV2YkxWa3NhbDI3bHpoUENSNjJnUk44Vmt1NG5qd1lDOWw0Q21jYzBqZDFnQ2ZaU3VucW03QmUvb3Q1UzQ1VjBoY0FudUtTZldHMWZiQmplWk42a0FuN2QrZ2Jta1o0Z0dmZVZ5ZFo2SE5ubzh1Nk5ZOEovZlhIWjgyWnpXYy9ZL1dpZjU3NzQ1QytycTVPNDFldE01cmVXMEg5SVBjQXE2dDl2eFIrTTh5UDcyTTc0M3pZNXd2RjNYcXVQcGlSWjJtUjlZdlhqTjRmWkZyZG1LSTVXSHVVTjF4RmExR3NDYkZBK2w5RWE4MlcrM2c4eEQ4OG14OEhqOVg2bXFVemtISDFFTzNoaTlEOFZ5ejBrZDZ3VnRtTUlUOEx0MHN0STlhdmRMQVd3K0Q5MG1qTlVEOHJNd01KeTI0a3JpMWJuUFhjNDIraXZHNTNLOTVUQ3JIRDF5anZRVzg4azRFL1Z6MXRMVWtKV1Y0aGd4WFV2bE14NHN4NVlhTWx6aDN6Zll1Z3AxUXd3K3JodGZsbVM1Rk9xN3EyNm5oM2plRWI0T1hWYnQ4WCtPOFNXdnhiS3I1UW94YjJYQXRWM3FTempMT1p1NkRUZm1oVEE4anRrM3Y5bnJITWZ4VTNsbDRiUmpBNXhBc3c2TTRpZkFGVFk5WE9KM2syVmxuMzBVOVk0RzdYcVVkeGwzemhmUWY5TkFVZEdVVW9ybStGSjR1NWhTcGhieGtmKzh5bmJHQ0xpWGZKK0c4dElsbm10MG85aTNuaTEzaUtMYnlDRzE5SXhGL2psYnlXWTl6OGhEZWptdWd2ZHNhdGh2T0lRM3Z3ZDU2eFduUmlLRnJRRSs4VGx4UlViY25XSyt6dU9MODJVVjB2c0JjdE0rOURWNkdmV2ZhcVBiL3orODU5Ylh0Ty9qS3MzbitMSTVuUTgwaGNZYWdTNnZQMU8xUGVGNFpLY0hxdkNxNzJFUTcxamYvMHhERVBsTEVBci9qUG16UnhWd2lkWGV5OXdlV2hBcjhhY2ZRd21GclRMUWNwbGY5Mmw1cmNGSXB2a2ZINThxTG95cXhUVHp2dHhTenVyT0E3OERWQ090bzY1M2pObDZlWDh2MUhYVElvZDZXOGxVK3plTnpXcWlOU2JZNVRJQ2ZuemFyTzFSNnIvZTRhNU16ZlcrYnc3VnRURUN2aWRWWXFZOUk1cmZycThIV2l5WjdUMVVTdjc5YVFMNFlLWUxiQXE3OGg0L0hYZ0w5UitwcE50K1IvUnlmaVpuSCtNWXloOElRTlB1SXp6TndOYXQ2SjJROUVXOWw1cmU5UE1jVlBIM2VuK2lHejJmTzI1L3ZjMzZvR0RrRzJ0bjk4YmRCWDAvOEVrNTlUUTdvWlEwcDUxWnVjejRBMFRyTTloV295NWJzdVhWaXNMbS9iYkpteXYxNUc4WE1GMk9ONTRVRE9HZmdjRlZwSHVkNmQwdW1OeklFcjFTcXNaajZvQStncElPWCtYSGNFd25HNGFWMy9BZnN1eG1uYmtJMEwrL1VLMFV2b1ArWjVQazd6OUd3cEpQb3RmU1FlSmxsR0JXbXM5a2tyMCswMmJqWlhwbDVNZ3R4WGhQY2N2WEJDbi94ZjdVZTVIVThjWDFzeUlzWGo1ZFBwL0gwYVRFRkRWNVNXNmY2NzZIZlBlSllLUEdOZGt3OE5RdDE3VisyZ1k1NGo0YjZZTWE1YmhJZmpaTi9mbnlVYzUrNEdPbWtKVThpV2F0c0RBdVlzcUJhdzBGT2JNUGV2ajkvQm90RGNSQ0Y5UjMrMTdoN1RIK1cxRzNxMVpJN0s3dUVCNTVoeWFwOEdadjFDSUdyU0hLaDdMcUxWOUszWTdXaGF4NWoyeEhEOTNlZk4zZ2VNMDExaHJNZzh6cm5aTDVPei9XdnllZThOWXBCbHdIUGY3eWY0bXZmeGhxZngzMHJWd0tleE1IUGV1WFFSOTROK2loMlZaUkNiYmNsdDNYU002YmN2c205ZmNQTTI2dEVGMkRsdG1UaDl0K3J0TkJyOVJZL3AxZDZRNU9VMUZpVWo3d2Y0WWR1aEZqdk4vL09Mc2tKUzNncFc5ZVlaL3ViWTdSaExublNEYjVXQXkzUlFnM21VM3FqemJVM3kyTHBlYTQzRkRuR2FaZHJPMU04K1JTZnQ4eG5JbDlydkVjaDVjMEY3akxYeldRKzdrVG50WDBZcUNpeUNVOHZzTmVnUXdiMWpORlMvdUZHcDNhSkRpM0wzOU5KRmdQSXFXL0tqSk8wOVQvditjNDBNWnA2dnJQUGNiVUl3SWxkMDNuQytjWEtNWWM0RnlUMWl5b01JZDIvQ2p5RjVmK0VmdWZEUEF5dmVtYmlQTTNybzZXcmhxblR6VGtxTHNIUXhMYUI4NjFLekR1TG1iSTVYZlM5QVY0eDNsT0FnMEh3SGpwZ1U3S2NCZnFoMzRIWDFpaVgveGcvSkM4NXc1UTFuTnQ2U0xoampJdU40OG94OEV3bklYcVpDbWhPUElDTHI0MUVXVWE5UlR6b0FmYXJTaCtuc0g2czZjWDZ3SHN4amxNUE9kWUhuNXNhY0VBYzBndmFOc01BL0h2d0VieDB2RUJvT09hMFZKYStvZjJ5elFubFpnRXYvc2cwT0dFdHE0djdjOEUxZVk1R0FUc3I0bjNnWnhFenU5bU14TjErRkg3dm5HTnBYNWZmL3l6RjBxbzVUNlZwRDlDTjlLTXJoYkhQKzRYaThjbHptOW1ZMHorZ2V1SlpMbG5GSi9BU1dYWU41UnVPSitacG8zeFNITThHLy9BNkFwNHJnZUQzbjZIUEFWeVhQaisvZ29PUDUxVnJHTm9xOE80RHR6K3VycFVUYitXVGI2RGsvUk5jQVhvL2Y4TDhFOXZQUDVMeFlhQUl2MTY3ak84aSs2L0xWY1hjSWxxUERlZlZEOURUWFhJOXdaWWZBOTZJbk4rQlgrd2xOK2ROWGZSeGZNcVBib1JGa01yUDhkcjFoWlRIbXorNmQvZHByQmpCWWNMZkhRbTE4WnBFb3Zaek10ZGVkS1ROVEdHdkdLZ3oxR2xzT1VIK3pCUTFaU0lPRmFRVU1lKzNkVHNLY3liYlA5MytpbDV2cU9oQytHTzJQR2JYbjR2YWNDYTBmNkplWjZUUG54ZzNGblJqL0M3elltdUhSS05jUE5ocUdCR3NLdG1YcUNmKy81UWFGV2cyTnB3N2N3ZTRDOWw2eVBaeW1BOVFCOVlQWEc2emczeGNHYXFUNURrZHArTXEvaHpEaTEvcyt6WDBWK3YyNUd0NjQ1M0hHNVBqMzRVUHpQakNrNXQxZ0dJdWNidGVVTmduUHNGZlR4MHBQS0lJSlk1aHR4L2pTNkw5Y2t5b2QyNXQwQk9rT2hlcXVMVmIxSHRsbWVPQ0tUNFJzTUlGcjNtTzE4azhOQ2srKzhCMDhtelR3emxET0ZySzhrQkIwMm5XZzZjOEhkcmZjOVZKVFI5K1BCZng5NXgyb0F1MlJpbnhQaG1HcnRHUm1LYW9IWVdocStJNHp4WXliNm5DN3lONEJRZWYyYmxtQnM4cmVQSzdCSi9rcTUzRHB6RFBkRitvd1FFQWJSUmJWWFo0ekI1Um0wRDQvbUF1bnFCL1NzZWI0U0k1bktPZkZ2VXppbnB2a0tjd3paY3pQTTZncDIwc28wMncrV29vRkhyQnRUelJDdlBxM3ZwY2piRjczbk1ZSmRoWDc2M0RWZFoxNzhocnptTFBUTXVaNU1XNWRqakIxRkhNSGVPdEFPYk9QbmhMK1pqeFc2Nzd6cEQ4cGVzRmpxcWtyelNQWVhxNXI5UG5hTGg4THZ3dDE5TmVYZGxiaS9WOGpnUEUxd3V5V2hQVXZTS2M4K1kxcVd2UGdNVzZ3MFRaV09aNFEyTmVycDY3V2d5WDFtSmdCSUdYQkJSN3FSMjhmaWo3ZlIyMGZsK25YdFVZN3pPdkhPTUo5aW0rZjhycGs2UjBEWjlqMFY1TDhLRDhmY044SW1OTGNhSnJjcjBmTTJFeGJCWG41RENSdi8vc0ZwOUJ0b2E2TjNxVi9kUDNRYmN3VmxtOWVoVHgyTDNWNG1mL3VDaC96M1BueC9UNVZQV3NDWTQ4dzVsbjV5dlJqc1d2dFc5cXQ5eDR2bnRYMHNQWEtmNzlHWjRXdkU4SGVKd1NuMTdYVzhQdlZmbG5UMnJ2dFo0NTlEMDRUZ24vbkxuWFIrc0NiN1hrV1QrdmkvTVE3bmtMOTVnOVB6eFd6OEdQNmZONktPWGZNVXc4ZUI3OHMrYXcrdHZoNVJvKzA2UGw5Z1VKNmhrRVN4L05LVy9uTnRlTGNRdnNsMTJ1RzNBajdxRjRrQUJpOUNUSDlqUjR0cGszRlgyKzhEZFhPcTNtRjMvbjEwbisrMzdNYnB4ek9EWlJ6dmVxczNtUWE5Q1dhWjlkZThZSGEwMDBQK3hlMWhNaE1kWVZ2TkMxM2p6MTZzSy9GK3B6T2JaZXk3UzVuRmIyUHI2dlJYMHlKd3duOTNvOXJzMzAvQUtDdnhrbU51aVlERU84MTBKOXJ6L0dNVkZDdGROeHZQYmhHS2NyK0tnYTJqK3FzckpoM3RYWFhwc1krZ28vR3g0N1BPMTFadWhsTzVtSnd6bkgwZVppeVU3TWNaUVdVL04yakZqc3BWTnNvZkZVNEwwVWNHRmR1ZVdvblpSb3ZLd1l6NDM0MFZiRWVtVjVCb3NsN1FkcG4xSE81aXFybFdlNjM5ZDRiMlhqUi9ORlVrOW5ubUtRYjcrYitvYnhLa0VuTHUvSmYwQk1DM3Fqb0tYL2crSHd5dnBBbkM1N2FKLzU2QUVQTmNwNVRUYlZYaUs2Q0VycWRPVVB5MmdEdmd0L3Q1UElnYnRlZlZhbjZzTXk1Y0NLd3AxalZ2dDBYT0VxQlo2cUxCM2p0UFZKbmhEa3ZvQzVaM0xHTTZJOThLei9ONm5EM2N0ME1QR1lRVzJHek9jdzlEbHR1UXE4OHBaeURsNGY1dzlib2NIKzVXditXRi96ZnRPNW1mTUdlZjh1dGs0TC9xRjk3V2diZUo5RW9kMGZrL3FRbXVzMlYvTHBJajMwbGcrWWYxZHF5UFIrcDdaaGgxNkVpQzd6bVVlaW05ZEpvSzkxRnRPc3F6VlNDclhTZU5EckVVM0hhYjYrZUE5VVJ3cnhIam13amROK25ubVpWL1dibS9nQjVicnFkWHkwbW5saTVacmJ2K1hhZmJTMVgzNkRUMTF0UDJxSTYwRkh1ZUplNi9oY05mT1NxNzBuZGhKUERZS3FudE1kbWpjL3ZMVzhzWXlNeTVldjkwenZHd1ZlZE5vU2JRdkFiOU82V3hENDBYenhiakJPL3hCNk1jUlhGZlFXZDZ4ZlNqaml3NUJpckkrVWk3dWpuc09nRWVFVDdXZFM3NnM0NTN4VCs5by92dmFQci8yajd2N1JINFoyUTAzVmVZUWlybDhqT0dxWTJGM3hhSmxENFgxNlZ1OVZxZi9KbE04aGozWHdWRENuOGYzaEdOMlRpQThtaVllNXVrcVdleHlCVXowVndqZTkyM21iekVWbDlCaFA2Q1JmN3hXZXUrQ1RGRExkclVtOXZLSDUzTDZxa3g0aG5JOER0dEkxbEtPWFVGNWRuL3Vid1hrM2NmcEdYbzdSck9yRFJweWVRWjcvc2ZxQ1NiUjE4QjVjVDhlZzBpY08vS1hkVlVlcThsTzk0M3liYzljKzg3dmljZ0lUeDdCS091anRoN1BWNURCYktabytQVjdWejJBNUZkbnpVUXJYalRxdERJOEoxN0lKVGxsVjlwNTZDZ2VxRXZuQXFla3RuRkx0YjNhK3lXc3ZVbFlNNDhCeVhhYS9rbXNyVWF5YjJnNGRVOS9ndjFYRjdneHpWNDZCcS9MZGFqNmZzLzZXT1V3czh6WlBocjd2QVpyZ05lWWYwOWl1WDJNcGVHZXl1cWdESEdsT3J4djZLbFRYMjhqNjRIZzlVZStncDNKZGNBbXRrUGxjMFBwMzE2dUZIU2xidDQrU3oydXVmQjVqeTNpWEpMYmpjTUdaVHZaanZBN3RQZ29uWmxNTlpsMjA1d3FQTjRnY2N3aStySm11YWVZam1mV1JENFNEbzRWZVM0dDhvOHBQa0Q1dlVuOWUyRkZuNTZxZDFtMGR2YnN4RFBYSEN1cXlPSFlsSHYwdy8rWktVM3lmQ21PbFFKMVFzczFoWUVVbi9BdzRYRFhMQ1RSaGtHdGR4eFN6WDNudTQ3Mkk5QmlHWWQ1M3FOcVQ3SU1YaVlIL3NvSDZxejBWQWF2eW1KckpLZkJhK3N3SDd3NHR0ZGRvMTN6T1hiMEdHVE1wQ0RPK012TTNLczYxekdlMENsdmpHTzJ0aCtkd2VmMk8wMnpFNTl4OEQzTjk4cUJZaVhxeE52WjFwWi9qOVNRc0dBdnFONVRqUnd2K2VLQUJhTFFGYjQzMjRIOG5zYlVuWnZkU2pVa2E1TjRtdkwreHBLU2twd005NWZpZmdnK3FwUnVLbjVNYXhuWmEvL3pDZVFyQlZ4UndNemQ3SllqalVUaFYrb3Q5amJ3UCtpWGc2ZjhnamJEcS9QSGZCYk5YenhlMkpFK3NGZGVjOVJucXo0K1hzLzVHSVo3TWNyNTFwaTEzeGs4aXNhV1hIRXUwNVo0VzFIOXg1MWJWZ3F2OVh4dHFGUlIrWDN2ZWdyMHhQOWRnUHRxaEd4RS9QNGFYc1F4OTY1S2VJM2hRZ1VabWx2K3lOVkx3N3NUbmcwQjdFVXUzcFc4R3FySzJqREF1OUZLSmwydHNTNmhVTThyaTZrSWx2TVpqN1Z4VUhZcHVwTzlzUTM5eFZDWHhsUkxQd2FwKzdCckZ0bm9LN1I3UlljaDluSGw5Z2V5MVFuL1JNdlhBVlRzMWFqenkxbDJQNHdmcWF2RmFmYzEvczlTSnZSYmFnODloZnBiRnZpRXVHVjZkOTRESmFvUnFwaE5jV2EraTZ3dlcwOFg2V3g0WHRvcjNFRTF3UVRkanNLQ1lnS01YSVhyK2FGdGZuY2Mxc2JwVTIzbWMxQnpqVXYxbVRzYzU5dnZEZzZ1ZVF1K2pjUzMyeFpYYWdnZHhOZWhSc0hGdXVhM2hMMWZ0QkhhM3FOTktmV2FZaGtqVmJ6ODJxZDJBNXBsUnBiZHhaNjBSNzR0U0dQK1dPaVkrR3l1MVpqOTViY3JQcmg3RGhqM2pldWNsZDI1Q0RidmluZ1Z5ejVQS21pNWZvMzljelpiaEFxL3RtUjhQN0xlVG5HYnVSVXJzU1dIdXB6dHJ2QTdIT0VaSC9XSGdyalhpWngweWJuYVcyK0MxSk5sR20rQWRnWXZJblp2Vi9SQ1NCNmdFLzFzVmg5K1YzelNzVjNINHhBYytrenA5a0VibldHSGNxOWJmRlE1L0lkNEI3RlBMajIxanNtTWFCUFRmUy9DQUpicDRXemZTUTU5b2RNWlF3M2hnbmRDTFVHQlhhQURYMWMvbnIrbEpGVG91emUrVDlPSG1EMyttV2F3M2E3QzMxcjczZW4ydGZVR1grYmk1dTZjMW1oYm42TzF4RXRpenI2b05sK2JFdFhSUVFUZGIzNWJ6T0t0N3lGZTFxTmwxbHhCamd2NC82Q2lCbjhFcHBiMEI0SU5ZcG5ZRXYrcTg3cEZoTGt2bkhzMWJLSDhLK0xMejNncjBJNmhPMnUzMTBLQXY3S3BLNml0NllobnRsSHJlenl2NVpuZjFhVXJPSzA1WEFPNm5tM0hVem12cUM1OC9veUxnTVNTdUpCQThmai9EeFJiOEowYlZjZCtjZUtKbmZ1Wkw4UHBSRWNPWjRsd3E5S0pUbTlSVmluT0E1bmVyMGZJWjlKcG9YTDlsT3NXTzFENzQwdE9PNlJYNHBnWWVzU1FmSmVjc1h6K2NJSG5JZkoyNDg1TGdzS24zTU5SOXEvQUJkOVJUbTJvWFoxajUzekpmTXV3NjB5dlkrSWFJYy9QRU5wUVZHWVA4SHNDam0vRXRJZy95YzhzSWQxNGlCMWFVZXk4WDV0RHlxVEwrUldUOWdmODgwd3V3RGZIb0E2ZUc3TVZWYyt5c2RwV09QenpwN2ZtQnNZdzBKRng4USsvYlJodnlvMHBkczd1ZlMyZEpjbCswMGlVVUUwd3JySVdDSnp4Wk84OHg1MEdPMXduLy9uTXNjcjdPU2MwMjlMdnlrbUJaWmRGVE8zR050YXdDVnkvM0R0K0J0a2kzdmNmN00vRXR3ZXNwSHlPcThTdDY2eUcrNzkzNzlQazBYaDRYMWhvSjdEY3dyKzFSeEo4cm12dXVDUEd0c1NmYXRLdmR0ZDlINGpCRXpnVVMzMWJYQ3doZkc0OHZPVk55N21TTzR5ZDdJRjluejNXOEcrd1hqdEVXeXJYSVlYMXUzWWhwWWovWHpKK3F0YTVKZktTazk5U3FLblZNdVZpUjF2TUNCN0J4UGZCM3NWdkR3RFZFUEQ4L0JtcElkVUp0d01hUnVycUcveGJiT2VhQ1hzdW1ldExFOTUzaFIwRFBscDVwL0xsWFl4NVB2S2l6OGcwdDlOWmpVbTlxeWFFbGhaRmpqQXZmUWNZV2dUWWI5V1BZZ2xhK0djQThnVDRvMVUybFdQNDlqcWZ4bnVJbHRHOUM5amlpVGRvOVZ1dFFRTjNVMzlnVWswRE9NdExqWVpoM2ZJK2VGSzVzNHZFZkRGUmZ0RXk4OStvaHZpZDh6dFU3bStmMC91Y0xUd29PUHB5TFJLOXpJaWw3MnppOUFKNk81V2RKN1QyZC9sNnl0d09HSHE2TDlsNWZiemZjMDAvamwwRlZqMnJ2R0cxZWg3b0szMWZRaTVwTVJjZWFpdC9NYVpEOUcvb1d5ZkdiT2QwV1h4T3JmTmViWXZ0dmM2SXFhZ3Q0SHhaOG90L01hcVJjL0hTa1hNcE9ORkJBRDNjMzZGSHZxSzZNM0dnZjQzeTE2bG5ZUmx0MEsrdGZ3bUlRd25jc0srdE0zYUZxR2FmVW5nNHFyNG1ZdHUvanNUUk54eHBpTjNLbUZHTFVyYnVVWHl4REROMmVsbUh3b0ljWGRRNmpDRDFaaG5oMDFYbHNTWjM5U05BQzEwQzdpVlFEZzNxdThadVdhNnVmOStWZUZVN3JUTm50Yi9YbFhwVmpYT3poM2RUUzNyNHV2MjkvSkl1TklmVDJSc1ErSTdxak9mLy8zMk56dXRuK0VQZnlDRzN6ejA4ZnRXYnE5SWdoZDk3ZHFMMjkxdEVkcXNxMThkbFUraDRhMTVTOUIrYmliZDVaUFkzc1dqaldTejBtd1BOMXhiMWxQdTlCb3lhOTNXOHZ1ODhMSFZyanRQVmFrMzFXYnpDVTQwMmZ5bG45M2lyUkZnMVo3TnB5MUhCSFBLUUxlaGtmYmt1RzNpdnowYU1hWTRBaExOSExKSEVrZkFkZ3h5T2MzNVQ0ZXRibHZBV01COThRNzVIeDUza2RaTXM0aWZZVStxaXBwNktQYzY0OXd3Zmh1ZWZoV0tBcUQ2Sm5odGRmTmZGenVha04yalFlemJTd0crS3JPZjFNcHMxRThudnBkUEFOL1EzbnFYNkVKbm9pdjdoOWxBSit0Tzl2M0phVythRFU2RzlKVkpQL2FJczRYaFNQRDhKTFYyRHVMMy92ZEQ0NTUxRUlVRmRSYy8vYXZFL0t2SmN6TFBJcnpxTWVkTy8xNmhMWHZFN3lXa0thOTdCUlN1Y3o4OXdWdlFvZG8vcTFXbmx6aHlibnhGRXpQYzRYUjBVZjBGdE1qa1Q3dnk5djNjamJEWHF3N3NpL0ZhM2xnQVljOGRMeUttSVZQVksycmxxQjEydWdnK2JnL0xPeEYyYVk5U3o0K3BpSDl6NXB2ckFpdExhTXAzOFpGcFBwMzNEYXlFMjErQW1QQXVYYXpOeThTMnpUM2xKTVJlYW5nWE1xTjBJZlpYcFM1L3B3R1ZkYlJZRk5OVkp2NkRROWFFN3JnUmY1b2Q5dy8wQ3FrdGdTRXM1MS9ESU5LVkpYVFd4REN4M1RMbnE0bEdPUkcrRUFTalhXL3hhT2NwT2NwcGJlZUZQT01ydHVyc1ArdkhrNDk4cit1R09NbFdGbzg3aWpPL3hsYW5IVXdEc3pDRjFWeVB1QVV6bXI4ZkJhRVd5ZGpZZ2YyV2c2Yi9kR1FsdWV6YXV3T2MyeEVyWHl3anQ1R3hVOXQzcVlWeGJ6M05iZTJ0Nks5MFpUK1FqbjJtMDlQWEtPbFB5ZFBHTTB6ZmJPMi9jaFdPWndiWnVUVDJBd1lUMlAzWmFXVHVlVEJuN2RpbUROVHdldnBRMzFMbytoSXpXdXJOYVh0QVBBai9kMTBPQ2VxWjBVOWhSVDN4Qk9Tb20yUHVVaDJkMWNmNGZXTzdmdUdvVTNmWS9xekVkT1M3elU0N3BNUzN4ZXhCdnoxeHpRbmdCd0NESXRtT1BDSWIyMXNFTGpuT21jRU01R3BsT08wczlvdGZCNk1QVzl5QXYzczczbU9YWk5jeUUvUHo3dHU5d0FlM1F0Zndsd2ZuYm1kUU41N1piRkl4ZDZpK29sei9sQk1TVHZPZG5vZCtpOGR3SjlSbFowcGpmWUxmcEY4L094SWdjamZXTFFNdlR4L2svNURvQ05hak5maHZ3ZUVJSThLZU5WSWJ3SDRQZ09kSmZ5blBGeDhZd2xkWGJBU1hud3VUSG95aCsvNHp3Q2paWklPNVR5SHU2Lzl0WnFvYWx2bkVMdk4xeTdMbjcwaW1mdVBzODdzelhHYWU0Vi9QZUtHcDJUR3BoTTVxdTZlSEFjVjVmMzN6RE9vYnJnRDc4dWpoTXRRd1JzVzUzbmo4OGZpb3NKWEtXaDNzSmRPZ3FYdVQ3MHpBd2tFQ3k2a2pEZFdyZGxoOTU2dUxWVkhlZkdxVzNxQXUzcE1jdzA0L2UxNjl3cjc1Y0lQRWR6d0h1V1FiL0xsTFNERzdYeDNBUC9yZ2J6cVlhSElqdmI3SzJ0Vm1qTDM2b1o5SWNIUHdwWDBLOEZYTDVHL01EVW9lZ1lKOEV4bnVKQkw2Uyt2cVRQUjN1M084Y1lmang4ZlhDL1oxYkh3N255ZHczSHpETTVqNTFPQjB0U2RyUkdSWjk5L3IyajV6cVk3Znc1MitwOHIvY2VuN3Q0clREMVZiUy9IU3VYcm9QWnU2a0p0aUVXWW1hS1EwbUdyWEYyL2JPKy9hNHlWajduNFdTeEdjR3llR3M3OUdyMGxCdGlTMnRoM2hsR3ZlSTlCL0JWZUl4V1F4NW5JVFRVWHpZUDhzWUowN3gyaFZhWkxuVGpXTzdHZFVoOEhRQlBKR29EL3N2TC8wWnJ0eFdlZUpjZVdPQmh6WHdwT0sxTi9IdER5eENZRnhmRWJoVGJ1dkR3V0JoSzh2N0ltbFJOZnNkbFhGSElzd0xxMVUwMGgzS01GRDR6anE0MGVmeWFKelhjdTlZNzVQcmt1VklzSnZnTk1wNS81TFpRVFB5ZzVKVmphaG0vdFpwYmNDODJzaWxtb3E2K1VCMitpc0RHOGlGK3hhN2FTZjFlWTkyQU1jNlJ6amp2b0oxaVJ4MlJhcWJrbkZIbUNRWjY0MXd1UEttYTY5L3gvY1cyaEpLQmlwNGNzeVFYL3YxY2VOQ0FidHBIQXQxbzBHZ21lb3UrRkJ6QU0yZE5kSDNyMXR4cjFJRDNOZmUxS3MvSlpqWGYrdVBITkdwUTFibmZvR2ZHYzFvYTlseHE4V0VBSDhQVmVCL1VGL25TNktycUV6SnY2NGJyYmNZK2wvM05HT2I5SWVJNVN6RDMxQWVkOGJ4cnh3VDE5V1ViMW1hcVBienZPWGR0TXpoYVJwdGc1TytLRzlDVFJ6d3lsaTd6TWlBNlJmZ3NCbDRGblR0cFB2YmF6aksxdEZhY2JaeDJic3RQQjMzNzRQWVIxUm42dnJCYnc0UGZJTll1OVZJcHhpSGY3aG9IaGZqbDUvb0I1UCtMMmdnaWNEMjkxb1R6MmM4MG10UEg1cFQxY0dYRXZ3VHU5U0h4d3NNMHUvQzE3cXhITjlBZEtQU052VWlKcWJkQmxYL2M5UnJ1QS9hMmV0N2VGWHpVS3J5SzJpUCtTY1pwNjRLblZ5QzZoaEtQVFBnZG9QR0U4M3pYRUFQdnRrNTZIVi9wbXo0SE42NTVwa0ZnVmZINlNyVUhQRlZKdlpaLzhDSTk3L045UEVSRGYzTE5ML3RTeXdqNk5QSFYrN2prdEhENkJvRFoyK0I5R2JBMVM0SnQ1N0g4SmI3TW5CZDNSNkE2aGREakl2dlNNUFJhYUhmVG03VXV0Nk1XTG83MmFldlBVNFpYU24xRDNGdm1jUHNlRlhTSldJMlY0c0Y2bk41TTdpZE1PVmUzY1hvUmlsaFBqY3NUd1YvQWpiU3RlMU1ybzlhY3orcEM5ZjNUTTkyekdjUEFnNTlHYTdqeWN2NUkwWmVoOE52bGxtWGUxamppOUNxaEozeHJuL0w2UTRnVFMzV0N3SStDNmxVOWFKKzNwQTVvWS9vcVdsVnFyZjFPemJ5OC85ZFVZNURyU2ZNMVJjamhidllMY3kvMnpzN3VqeXZpYjU5cXJ1TGNXZm5GNGlBeVQyendTcTN3Vy83cUJYNzFBcjk2Z1YrOXdLOWU0RmN2OEtzWCtOVUxmR1F2TUt6eWk3aFNONEtlVEZaN0ExNVRydm5xUmRyR01XM3FxUlorT0YzbzJXVytmYTVrMWFsWDduQ01DUDUwVENlRjdGZUpiU2dmemlQakphclplODg2bmREUGN2a2p3M29GQTNWSU9RejBQWXdUQmZzMFd0bm11SmFXRzgwaElLZDQvSGwrU3QyUGg4ZEYwR2R6Y1R4WEp6WnF3dW02UTcrd3dkcGplc0lWUFpaVDZsYjArcUEzUldvMEQ2bk5lUkVLUVBQOHBYRnZnWHlPMzBOaFBJQ0x0cUxhTkR0eVpxSWRucSs4WmszOXRVcHFhVXdESEhESWhyaWxXbU0wdjJKNnp4ZjVQdUIrSGZKYXhmZWhtR3J0UEtoZkEzcy9lS2MraUJlenJZcVA2MStybnA3clpVMGkrOXh1b0dTL2ovQlBDL2x1M2tkaGRmNTYvQW1aOEZKTm9sZDY1djNQMXorcTh0cWFIaERWUGZZUmQrNTh3bHRmOUNTMG1xeFh0WEgreU5SQ3V6ZHNEOVRUMXN2OTFBTmIxUTlFeTdTOXlqMmxVT2JoWVVVNGh0c3hEeEI0VmlWek5JdlZjSDdpU2s4SE4rb0k0Qi9UR2l4c1NSRnMwdy9lcHpqdkYrSjdkZEJxNnFKWDZMS1ZqWFBwM3k1NDRYNms3QnpRRkxyVWR6dnpjS1llL2NyZW5zcDdIelFvaVhhSTNtdlBCdW9wc0NLMG8xNW93a0FWRHppdTBGNmVGNVlVQkY2a2ZFQittT1ZSUkVmK1VpK1A4akxVM3NKVmtYREo0ODY4dnBudmMraXJDdlFwUmhIa3pURSs1L0IrN0NXTHRRbWFCdHVpSm9LNU80NWV4azgvVVVIdllEVk1hRTIwVDJ2eUw1dUYzeCtLckJaQTlsM2l3MTE4SFMxelhoUWZDMldhSGQ4Ry9YMm51L2cvLytlUC8vY2YvL2VQdFJPOS8vSGZmM2kvL04yZisvZG9HenI3OTkxL3BzNzdldjhyanY1enVmbi8yS3ZMOVc3dnJMMzMzWDhtVGhUKzhSOS8rTTdlK2VPLy94aE5oWDAzVW80T3lyZXZnYW9jSFFQYXpER1UwTmZqMkVtREZHd0FXdGFwR3hIYnNrR1B0cmZSTUdUVVMxMUZZSmRBNkpEYlhPSUpRb3VpeFVBMnZZc3kzbnRiUXZFb2d1bTE5STF3QjJrU2ZEZDNqMzNyT1BvWXBLTVBmUHlUTUJ4UExSdGtNeFRCTm5oTDlIYit1am1PM3lNbHhOL25HMExzR045Zmdkb0Q5eUt2dmFnamV2aHg0ZVdubmdLUUpsZ1hyUkR3TktKV0xIU2FFeXV5dDZVOHo3NW5ubjgvZmMvT01UVmhTaVNIRnlpLy9qQ1RnNXFEQkFLZE92TE9ONGVCVzd5WFhEcUtIYjBna1RjVVpvWDdlZDRQK2x2QllkTUtmMmNMN1N4ejhHMUFLUDhRcm5Od00vemJVMHZxd0piQ1MyQUNOU3c3MnRwMFNnb1hwUmZIYUF1Mk9YeHhwWlBvR3UxczZvNm04bCtlMUlubitKbS9iQmFqTlduVmNMOXBhaHRXWElSYlpjOHpIOC84YnplT0lXSGhyTFdERzhvQlNQbDAyMnpKeEpTZS9Ib0czVnZNejE2L3NhWHVCK28yZGFYMnhESkJWb2lUSHN2c1d5K3VQYU50eFh4YnVoa0dYMXlmbDJlakxZVk1CaExtRkJmeXN1K2I4TklFV1RySnk1amRIcCtzelhrNS90cUZyTW1Oc2dLN0QvOURDZHkrdkxGbVBUWS9QeHdWN1hsWXFkdVNRM2VsVEtiSVN1ZVN0ckVOTVNpRUNwZmxoYXZyQ3VBeGtRNXlYTmFVZTg4MDMvckJMZ3JTWFJ4eTRIa043Mzg5czJZQ0NTNWF6dVhvM3BybzlnbE1oYldKaTZXRzh0VFZNdVZ0R2RXcnJ0VGZCTWxEcnRWTzVjU3krNVFZSFl6WTBKSHhaQ20rUTFwY1IzeXM0RDJNdG9XQjBnalM3ZlIzWFUxVkZWcGVXWTg1bVMrOFYrUFhtQlc5SHp2bUZxY3NZUFBrR2tyS3llQmxaUUc2UHdBOWw5SXFpWTM1VlJvbnlLWWx0a0hzUG4yakRTMURXMnB2MzhIT25NbWFYUXRYWlkxUzMySTcrdjV0b0FhQzM1ZlR0K1gzZ3kyRndpamFQWGxKZStzbW5ROVhFdmMrUHF2NnF3T1Z6ZDlhYTRSRDhIUWs2YUVmb2Qyb3BXM3RSS1RocWg1YUxWMzBvdmtCUDl1UlFjWUNLSnhTT3gxRjRtclF5cy9DS3lGSmVRaDl5dzYwYnN1OEI1OW4wcHpzTzNLcE5tNGVNTXQ0ZXlwUGRhVE5JV3luOTgzbURac2I4RGY0TzRyOS9uVkxpRGt0OVRGWlRzZG9SMVNHRG1UZHZLaXpwOStIMXl5eHMrOHlDWVhUbGtvbGlsWWtNdWcyU1h1SlBNTFY3NXhJU3B4SnhQWFJFV0RETjZER1UrT3BJRTEzZGI3M1JDaDU0WHQzMDgzQzZldUMxeDkvR3lXZHRXTk84aGhJZ25SWmRLTlFlSjkyS0tRZ1hQckVwdVZncTBpeWplUEJrOEwxeUtDcEZzQk9VV0pQTzRHbnJ2WXczeUlVMDNBNWRvMEphZGVaNHoxSWgxeHBVNWFIL1BKWnJOVUU3a0prZ1M3VHRXdVNFRmZpRm5ST2s1V0RnWkxIR1hSL1RXMVRUNm0wekpGdm0xdytpeG9sUVRWTVhRbnVRN1dNRU1kS1RTeDNocDdVZ1h2VG1iMGYyTzdJUjFjTk01aWkyeUpTaXZuZUQyMi8xSlZFS3Bsbjd4eWp4QVlMeWpUUUVrcHN3NFowZGJTVXUxUVNNdkNOa3pEcXlnYzNPclVIcXZLQlEzNzhIVjRDVWlNSFI3b3Q5MUlMYmxjODgycW55WE8rRFpmZzV6WXB0dWFTQXFTR1AzZFh0cUh0TFB3c2tzZlpDL0gzQSszWFByRmR5ZWZRZ0VteGh1OHFUZy94ZUhaaTJuSWg4bGVUVW50WlBEL0orK1lnWC8wUUtXOWJSWkZsb3AydmtQUHF0MGovOXZUUWpoUWNweGhVNWd2UEg1aHJJTE5ic0NXbE1Pb29ERjJWU2o4UkdWSVY5bWRWUDBDWkF2WlVBdk1mTGVVaEw1M3RFK25makc0T0ZKc3VrVDJqMHFWMXBFb1B2aHFFM2pLVGxhMnlucmdvTjlEektQR2pPVDdEaWR6alVpVHlvWDJjSm9PczVHdVZIZmhiTTBuUkNvc3pLc0c3NHVRWEgyaVBRYy94eGhLOGlKNy9OQzdZNFRqR2l4UldZb25mcC9MclhPaTgwZGorWC9FcytMVjM1KytqYzVoQVJNK2w3L2o0NDROSnU5V1JrNTBYb1ZxVno5TTF3cmpwWityQ3dYaUxKenNLMXpORE9VNGwxSjVIS0twbEEzUjVEbzVzTThUNWQvSHNWdmZoTzZQb1pSUURhQTI4dUZJN2NneGZzOHpudUU3THR1bHZvM0Z3K0Q2citWNDY1cnpzYjUzN3VxZEYzdHphNlY5NGYwM3NvVzZzSzc0T2hPY09QV2Y0L0k2M2E2cHVQMTFwbFhJMXFQaTNqa3R0NmwvZUZuUWtWQXVhVXdjRzBFemFxU2p0RHpXbUhyR2YrTVJhLzBGcFh5cnN5MFMySzRlcXFiMHNMaml2RGRSN0xyQS8wRlk2MURIaE90ZnJKbyt5aDZ0WFoza1kvQ3V6QThialI2bUVhaWY1ekJyVFljejFHWDBPRk9wRWNtQnlWaGRzQlRKNytkcHJKYmNwMkZ1NTNDUTdtM2RnSWEzQ2VmN2hxOGMxanZmZm9VNjA0T0ZsVGRiMWVkMjFNekUwQVNBbTljZXBzU1VlbWZOY0hmVVR6MlFhYWo5bXBFN0tuNHNFUGtQV3lPVzRIVGUxbjhlZ3I3WGR0UjY4ZDU4V0U4aGpRRDVzaTcvUG1zb3R4eml0TEVsSjdPNXg0VW1uclVYcGYzWVU3a2dPRk1KZTBPZzdvUTBXcHVVdDNuL3R1VlhmanZGVDYzZG5HY1BRZmRENm5hbkswalpPZi9mNkpiK2hQMjV3WmphSHgzSnhzR0JKZ2ZKT0lIZHBvWGRYZS81ZG5FZms5L1RRRStRUExZM1NUU2h0Q3VZcW5DZmt0ejQzbU90MEgrS2VTVWJSY3cxU3d4d29yTVpmZUoxWUwvZVVONzFLYXZmYS9EWDEwRzA0dHMwcFVXVzFBRHh1ZUQ0ZXMzMEw3eHM1cEVvTTNYVmVIK2JHaDFKZE9QdVZyTVoreE8vOVpadXJIYTJUbkZreGs4ODIvczNVemcvNkEzUnZ4ZkZXb1Jaak5wamZENWpuK1Q2RTJtK0xPOGIvV2cySDVGSzhuUm84SC9pdG5OVGdQZmZKSUFac0h4dW95dEZUVDF0S1dZbnZ1K2FkWis5NUxNam14OGZtOWE3ZjlhZzFjWDQvNTVaWWFnK2VCVUNVeVh5RWZjaFJ3eVBzMjRVZVlsbmZxZDUvQ0dBeUUwNFdONk1ORE4zbGNUR0xPc0xVZU5vTmVreG1nOGtWZGtKUGFCOTgrdnJvenZsNTM1bDVyUTVWUHo1L1NKM3o1dnpQTEk1QWJzaGxVQ2RxZDFEc2dhRjB0SlNIckhiSlNSUERuamdGSyt0QjlnenV2eWV1OWtUcy9CT3dNeUtRNkNYT20xM3BhVS9obFBHZ2w5ZHB1WG1LZjQveWpzL0JQb0dPWGN5QjU3dlhBeWR2Q3haVVlBRXlVRVVSNTIxV05GOWs5NmFRWGlEN0RheWY3S3JLaDIxTUZuWWZKY1NDc1FkekN1aVBVdmh4OTlpcFl1aEZmZ2hXUzZxMnVYZWUzMzBXZnpLR3ZkbW5JZU4zMzc3UlgreWRGbHJhNWpDR1hrNGlRbHc1TWpNTEY4R1Z4SzNWK0I1clN4ZmNxbnZndU9DZXorWHp2UEh6YlVoWnVzdjJwbjd0bTlyaFpEQkxYKzNzSGFOUnZrempZQUo3YkI1WEt5dEdWYmVNMCtTZStzbkR6djZIbk5sbjQwSDM5WUVxQmg3SkIvNExuOWNqdXUvL3hQbXpFU1plQXJsMGl2Y2lWNTB2M2lVY2Q1M29IaXh3TmljaTdDczBiMHVieCtwd0gvaWVvSjZJOTFDQ1hjQ3hnaElQVkJ4M2t6Z2I2bC9YY3Fma0NQSlRuc1JpWG1ZdEc2YUQ3aEN2cWVXSTdOR04xOWI1bVRaWWhmRmdTZTJNYnB4TGdFVlFsYTBMdG9idDNmdjBlVWw3VFVzbWlWRE1JWFFXczhpemxSN2EzYWM3MTJBTjYvNEhyZjFMdXluOEhPOWN0M1ZwdGJmWHhac0ZralM1SEJtMTNDUGowWDFhSUp6enEyQ1J1L1c3eDhZNUFvZFpBT3RIMktlQVFvSmlXMFhKb05zbUVQTUU1NHFkQlA2bUR0dk1Cc2pENTN1VHRVdnlOcWlELy80NkgzZVBEZm93MTZVWTZYVTRUQWExcTg1aDZsa1BwQk0xcXR2QWZzUGhGZFV3b25PSHhGRVNzYWdnTW4zZlFZS3A4TnVhMVYxSlQzM3RiNzNmM1VzNTZ6SE44MXJEcDljRTZTV2hldlcwUnZPVDdQc2tWaTJNTWFzRmNiYThHWjVoYXk5eHJON096bzFHTlltdm10dFh6ZTJyNXZaVmMvdXF1WDNWM0w1cWJsODF0NithMjFmTjdhdm05bFZ6KzZxNWZkWGN2bXB1RGRadDR6MXpEeHoybk5OZTh6TTVmcXdtN2hONDM3OEY5OW1udU92ZVBueEg5YXhacjJMWktENmNyelhTM0pMZ1BLZnl6RGEweERZSk4yVENZY3RyeFFGMzVYN3cvUTFxUmMwNEZZK3BMODcvNGZmMzcxZi8vTDExNFh2MmlIMzRQcW1IQmErMmc3bHZuNjI5TDlURHIrL3AzSDM5cExYdzNqS0RJWldnV1l3LzV0Sjk4akszemdIQWgrOWR2TWNZKy9EOTlyNVIvbnNxWTNReDhLNk5mMThUdlZhWmxONFZEbUlMcnhPUTB2dHdKZkhva3hvYWgzVSs0VHdZZEFmY0ZoTEE2dFZvcjBtZUJod3JkbjVXU1Y0dlhhbXpzdzNsNnZ2T2REUHFTeDhWUDRkamk4ZzJoeUhSUnlueWRUOHJXMTNOajVIM2p0RWUyMFo3RFZvVUw3Mkh5RXJYNXIyVTloN21PVyt6WU0xZjJDdXZXWFk5UU9Lc25xVjMyVjVVdWI3TDk1RTlydytENDRiTHo1ZnZiMHdiNVNxWG5KNHYxL25jblNXVkMxM3BFb3B0Y3hpd3VUdCszdFJZbitSN3FhUi9rUE9WSmd0UCtzN3NRWDU1MmZzNHJpc2VFN1dUK0YzOHVYYm9YOHZwZVgwRVZTSFdQdXNoNUJ5WnpEM2h0dGVUdWE4Uk4xbUc5b0h6bDNtRTlwWVJ4ZzM0N1RMWWxMZTBxVzJJcExkQUpDOFQ0SUVhRVBkRmpEY1BQSFdTcHl5OVNQbGxUNG1HZzFVaWgraElLUFFJRnAxWW9yY3lPenZDRlU3a25TdTExN1lKdlJEb09kKzJnYXUzOXpGKy9zMjFjV1Vjdkw2OGN3eTA0bisvSzBHUGo5UXQrL0x1blZxVGV5MzBZVWtvdE5WUDh1NVpUOERRR2VjcXJXOVJmdmxadHZlYzJTZ2M4cjluY3E1RTJwRjhmL3QyclZJT1BGWEI4NTN3WXFFdkNya3dwNWxGTEtWd0RzKzBqREt0aE9uZDNQNmFFb0oxNmtXZnFRdVI1NDduUmFiVEpIVDJqcWtMdDJWSHI4akpzdm5ZWXpwUTJnL1hDQVdDcGRBT3Z0RVdDcllTM2FmUFdIeVF0Vm5mNHFOTDEzSXVKY3FrZVNVcnE4dDRyZkdla3pWY1dPdGg0Tnc4eStyeTg0aUVhTFdrN0ZXSjNwUktzWElTMm0zUnhmRWo0UmZtODU2MzZsZlA5ZFp1ZnVmR01pYk1LcEgySkpCQVBrdTBudkx4d1B2bU1MUWxKYTVsT1ZUNi9ETDd3RFhZMnplVWh0WFo1NmcwckxkRzRVQUZ2bnhCQXBaWm85ckdLYVRhTXRCZnJ4b1RxSVgxUVk5bUIzc0ozdi9oYkZDT0hzaWI0em5kU1FacSt6QlFUd2MzOHZIemlHM1lXOWw3bEYyOWNSb2VYT2tVV2lYMlQxNkVQbXlqM2RRT2Myb2JHam1UcFk0SU5iTytISGl0U2VHWmd1YUtTblNwN0NoTXZGYTVQV205dnNaVk9WLzREWHBoUGhYM0JRNm5SVFZWL0JBc3NzQTJGMVhYbGdCRG9Dd2g1NkN5c0FSYkJ2T2hTc3VoSWQ5Vy9uQmJLUFpmN3F0RlRlQ1pURzZ0YXpwbllaNHhYYjI0U1cwTk5NWU1QNnp1YjhqaGUxL0dNWEI2SjVkYVlaOHZXRUhpY1ZlVmlIQTBpYXc5c3ovajFtUGRHZysvenNpNGQ0OEwzMmp2Y0V4NEZxOUJiZHlOZkdKSFV1czMzV20zZTA4L3U2OGZmRlhaM1RuV2N4ZnZ6WndrdHJ0R2UzenVFLzJTYks0VUxBQ0wycFoxeGpzSTdLNjh0QTI3MGdMMjNubFhWOXFjMUQzSVBsSDlQdlRrcVdGU2pSWEU1MFJIc0l4Sys5SDY5YXNHZmIxYk5hQzhWNnNmWE9OV0Q3dVdIUFNIZzJQYW5yNjFKWlQ2OVhPRWw4TG51dkxXVnVFY2pKdzg1aVoycktxMnNjeWh3TXRuMHpsWGFndm1xZ3ErYmhaenN2Nk8zeDlDNzk5VE96dkgwTnJuT2FtOVJpbGUyNVZ4WTFtL25NYjJFeExYMVk5dHBXRHJxbnFOR0hLWVdNWSt6S1N5czNPM0RKOUo3Q0NwL3RET2hXY1g3bkJzdytuYjR2bTZ0azNRWVB1S1I3L2kwYTk0OUNzZS9ZcEh2K0xScjNqMEt4Nzl0NGhIZVJ2ZFczT3RjaSsvRXEvbTEzMHE0SWhzRlFtY0RpZmxsQ21nN1V0NUhVUnZ1WVVTTDBKeCtWaHFBdEh1elhYRUowZ2Vnb1V1N1lQY1h0Y045bkgxRkhndGZlNUZTdXhKQkZPSDFMQmFYKzh1M0J1cGo2UCtNSERYR3ZHb0NFbWN3dG4xd2ZrTWxsQlRwaytkMjBFUCtucGlHZTJVUGxjYy85QWFPdWpOc240dzVYTXhuZE5xL0JINi85bDd0KzVFbFhWdi9Mdk0yNzNIWG9LaFY3dkgrRjhFVzFCaTdGWWlwNXQzV0pBV3RURE9WbFI4eC92ZC82T2Vxb0xDRTRVeFBlZGFLM2ZkU1VRT3hWUFA0WGVnT3RtSGlkbFNrRW54d0dKT0dMbmFJdkNzOWFzTE01ZDVlUTNFTVluTFFmdGh5bkhOUHJOc29scXVteFExbzVUaTI1eTAxM1VPZ3Y0MzNTZW9IVHU5QngxamFOdE1JNHpXVldtZ3Noa0sxU25lUldTUHI5WUtGV3pHb1c3WXdIMjlveVpxcFVYNys5Ykw1dGpPZmRKMU5yNzdRSFZ2NlQwb3pzSFdWeVJuOTFXRDZxdWJJd3p2WnZkNTZydldOdUsxUVdrTlBWVEhkb1lIUjY2aFVhc2N3RHhTZTB4ZSsxWHhJMHdsZnUwSUdLVkRyem1ZVDUvdWhzZStQTC85aU9keXllNitwSEhQOStleXRVLzU3OFU5dXZ5ZVJ6SFh2dmFoQmh4T0kwL2ZJb2wzZVpTUXVrVEFQWUZlY3RuWEl4RHZFZVVkekNQUHlzaDVvKzVpK3Z6U1cvZE1TK0huMWw5Q1BGYkNUQ3Z0SzI0emp2ckpoWHNQeDMzVSt1ZXVEOVl6OElzaDF5V3h2anB2b2hwMTVQNnlQU1hIaWVWN0N0UC91d1VqVVk0WE9JMisrUlg1QnVCSVZzaHpOdDluajdzcW04T2FOb1J4cUxiU0Q5SHM3bHJZOXdiaytZQjNBTXoyTXowR1RJQWFaVDVZOG85V2ZsYnFSY0dhQ2t3OGg3V2JoQ3lXNU1lQ1BaL3VZWU10aVVOMERVU0hmRThUOXoySmRUenVXdHVnNjh5cHRUSEpBd2E3d0Iyc2dnVFB5OTlCN3kzM2ZnaW9CeFNtdWFBenA3enpuRE1FM0Nya09qRWlNYVg1REphU1BNZmcrb29TZFdZS052dW1RL2EwN0F6T210Nkg1V0RGc0FkVDM5YVhrV3VRMk51QVBnSHNjMUo3TStiblQvMldZRitjQmJZZTl6cURHTG5PZXFnYWg2RHczSkNPNmJubUtzUjJiY3U0U2hoNWV1UFZyaG5UWHg2ektqdk9lcHFPb0UwSnZpM2ZaL3FyMitoczNLU3plY1dOdC96Zjg4Zk5kK2ZyK2p0dS9GbitXUXVzMENUZlNRbWNaMkdCVnJmdlVXQitjcHlFbUQrdEJhK0FjYmgwU0x3MmZYZC9DT3pkMU1uMXpLdWVoWk5HYnFPNmptcGI4QjI5aXJqU3R4OW5vOFJZaCtwNFZubE1JN2Zadk45K3p2NjI3cjJHM0kzZXkxS09Pam55WDZHOU81eVN1aDlsR240MWpVMW83bkUvR1d5UjNmcm11d3BHblVGY3JXVUFXRlVCUy9pOEgwd3JiZWJCRHBDY3J6ZUxVVzduWjhlbzcvTDEyL2pUVmZOL3IzNWtjZGpIZ3MyZmFBTm9yNFJqTFA3eFpMOXRuMTYrdmowWkc3M3ZyUExQdUpraS92OW5IemYrZkhwcG9hR3RUSVRQMysyZGthdnZHM1ErWVpUcW12SDEza3RqZXVvWmRtWmQ4cjNwR2w2NXkvS2EzYlcvZ2JYNFhrenp4Mk9WcjUzbnJWaGxxSnVNZGszc1Q0Zmt1bXptVTlTMlJ6VzkwSy9MdFFoWUx4ZzhhYTdZNWg3cFpaQWNnOFJJT3RkNUwzN1lMMll1TmEzT3JUaFVuVFhOUGZJK2FCcTV5b3o2K1Bobit0dEgxMUpSZTB4TVkxR3FsVWtPM1lYUExuak5oMGhPQXB3emZSYTRVWHg5NzZpUmw1SjltN3h6N2cwVzhQUnpkQzEwcldOUEROWURvSDJEOHJ6SnlLcnZDZVJEQ3ZpZzBSNkR4cmhxY1FnNDF3QUhWQisraEF0RmlVTit6djhtUm5MMncxY3hvbmwrclZiTkJTN1BSNFQzWUVmeGxPSXozVTJSdWllZmJmVE1ZQlV1SzNRQktqR1JsMnloMlRWMFN1dUo5dDI3dkZkMTBtdHVCaVR2N2VwWjVHbzRxTFptSjUrSi9hU1YxNW1oYW16NGVxanEyOS9nVzZLZzVWQ0tWM1c2aHVrenVmUmVzelVMNjR6UFkrWDRhL0t6MHZ6Y3ZIZzN1ZVkzVmpVNzVaL1BpaGtDNnpmR3dYS0V3eG1wYS9COHdwNkorRDVLOHV0Szd4bTc3K3RlMTBtUkNSNWp0R1lYOW9kOERpekZLNzJ0cjNjYngxOXZ3THpseGhtZlEyY01IelM3TDgvd09RL2dROVpkRGYrU3ZzM2l4R1BsMytWeng4b2FnODNNSkhOVENhNndYRDUyRHkwR21md3dTSXdWTWdVOHVEelhBdndIeTNoOXlkempWZy9CQ203QzFmbWZHY1FUZDY5Y216V2Z4dDdpTS9uMXV4WVdQREV5N3ZjU21aUmpYK243Y29NUDRDa1BJZitiR2ZSOEJNK2FFaDdKSEU2NVQraTE5WnZ6UzY3RVFQazlUNDhEczhYbkpMWHI2S0U3Mm9iZFVld25lM3pNM1VISlY3R25Pa1d1a1pMWVRYbFB4WnFTbW9VWG1wT1NjOWhxckl3NE42bUtWYlZtUGV6WjFzNmxPRCtEenV6N0UxZGI5RldSejllaXVwVTBSeFYrUDRiZVpQVTk3RXg5ZGErRVRiSjNLOVJIM1IxZTkxYSs5UjQwb3pUd2VyWFgwd3Y5bkxnUG5seS9VQmVLV29oeVduT21FcVBFV0FaVTUyNk9WQzFCSnA1SGxDUEc5NE4xN2trSi9WbVlRYVNCZmMrK0ZlczUxSjg3MmN5TEV1NFJ2VjhXYUpKUlRZVDlDczYvbzZ4QU56R0pob0ZuYlNaTVgwVGlQY3NZdDBzYnNiM21idXRDbWh1dTRMQTVpSU1yR0pTK1hiMTM5KzNjdC9NdjdjbklZRFdnTmpWb1BTUy8zOFVZbWFOaHVIVFNrejBHdUpHRGcxZ1Q4cjBHNnRrdTlSRU9rNWJxdTd2MzRsWWw4RzIxY1cwQ2J4Q25IS01YZUVNcC9uSTF0b2oyZ0dyaUpEc1VENXpuVFJRZkxPYmszUUV1Y0tUT29kL1dWeWdackNOM1ZLMFB3WitQNms5OXdEVVBoZjNUdVY0bjF0STNrY2NqMXExdjYvam8xY1dCb2FxY1YyWnY3VDR6L2oxZmM3UTNVZ3M3S2RrcnViV09sSzQzN3FZN0pxMUpJb1d2azlZS01TczRFSmY2RWlaZTByNFdYZ1N1MXBpNHdTb29lc2M0YWo5TWgrNkRHTjlLbnVsb1Y3WE9OSnlmbTF5dlQwTHpBYng4RjNYMUhzaDE1djNRcXpIU3dpaHh3QXVRemRhQlQxRVJCMG84aGx3SGpkN0RPL1dDOC9lcVppOVkrbjB0T0I3VjU3MWlXakYzbnovK0JpeW5sT1lHNjZGZC9IM0EzcDEzNEVWQlM2eEczd0hxRks3dlQ1L2hab1VTN3M4N3dMNW56U2R0aGdWbE5hTFlIMlZ6akd1MXJnSVlqUXpxb2liRkRwN1VCNlNteXJIeS9mdmhYTzJBWWg1eDBDSFhsV3RvdzMwcVlhM2J2SjlpcEdXOWZlVjZuT2MxaTMyZmVqODBzUXMxZzF1Tkc2cFQ4MG41WXRiQzZwWDA3K3ZYa29MT0R1dGhBMDRPY0R6Y0w3ejd2TTQ1QjdSL2xRWmVJTU9GZ040ZTRIV0ttcm81Y1VlVmZWVnAvZG1hdVVNdFBkbDc2TVoyU1k0eVd2bnVyajdIeHpUSVdzMzVDWlNYaGMvVjlkc0k1bnV0RkhVWERJY2s0VXZLZXdRVXd5R1oyOVdiM2NuVnNuTDZqcFVhalpMOEFxazE4SjVuWDlUbTBoek5Gd0YzVEh0L3JUU3dGVHIvN2c0VTVDcHh1RnhVYWU1Y3liR0tQdDQ0YVNuUk5mN2thZndlbkh6V1Byc21CWXcxWFl0aDR1d0MxK0Q0M2N1eG1mcExpenFyOVdvbXFaNG01UlNHamFMZWwrNGpYTU9DZGpRY3VLUERTTkJlNGZtWU1DZG9Uc3dXY0lDUnF5aXNsNXkvcTcxdXRJMUF0eWVPS1JmNWE4NEZ5SDFsMUhqbHExT0dMNHkzcFBZTlRLUGgydytBYTN5MUlYKzR5bnNNSWY4Ri9IOVM1bUxTZXhLNHd5TFcwNWhLOXVURHE2dk5nZDlydHBxY2swTHlGUFN2cngrMHJhL3JWT1RWRjJxT2plOXFNZVZaVk1WVnVUb0JxZFloOEN3MWNFZmR3TlZBbzdqVyt1MWN3NVd6MlUvNTV5S21odU0xbjZwcUV6KzUzSU1oT1FWeWpRYTkxcUU2ZUh6UDdLdTRua0lQc1VhOExlN25PSENWSGFJNDkyS0duemhacU1KOXlMSHZ3dmRRak1abFRhNkNYOTg5bnJNOVRHM0c1MkVlQVRBSGdqVWs2RGJTZmpydlQ0ZnY3VDB1WmRiTU1YZVQzUC9CZkhpZkdyZnJyT3J5MG4rMkc5ZnpNOE94Um0yMlg5STR3YkV6YjBqZGszcUsxRHo3eUIxUDdmR3c4TEFvOXh1bmp1TllvKzV6Mm12cjdjQWR4QkhKaDdwUkZhOTlnZFNIWmRUV2Y3d3M5a0d2Qy9vT2pqUEdIZEFucHh5dzNGTURtVGhtV3J3NXJweCtIOVhkNCtmdnE4WXU2anJWbkV1S05VZ2p0amRNVEdjZGRvRlg5QXZlVjhBTzBWNHBQU2VHMVdmN1VtQitaWFBVQ0VkdFB1TXhHcGQxL1dwcFg4clV5TnZJRyswaTczTGM5ZDBSNThiRXlKRHMzZDZxNXk5ZFIwamlJazV6cUIvOGV1bmVQVG9jOHh3QSsrUWFwTTVuOTJZNDlaZUxraFlxbTJXdXIyTU11UGNmblhuMnpNRTZJbldZMTl1RTZvRFV3SFgySmFsbitLSXFxNmc3cXFQbitPUGtzKzBUVEp3U2RYVWxLdnlzeXRnNE05ZjV1enk3TXI5U2ZjdmptQXo4cDNoRjlqL3lmYUdLdndRMjg2ZDduN2JmTG1ENDBUSDBYT1QzcExIcHBBSEpyUlU2NHpyQ1o1VG1LTEIvRkRnNWpqV0xlMmFVa1hWeU9RN3JPRXp3OWlJdVFuWkdZbHBycEE1K0JlNm8vVnBiaDJXLzlkVU5EanBrblJZekVrRzNkd3Rybm5JUFNQeXNPY1BXTjVHQTZhUTh5OEUyWEZva3orUDRWUUhQZXAvK05lVGlMM1g3OUNSL3ovZWpBb2REZnc3Y2l6TjZPbGRqZEMwc0o1dFZTT2h6M0R5YnJNYlExZVB6eWVUc010aWpNR05yN2dUN0pEK2ZxK09UZElPMlJUMnZuYnYwcTJTeGlWVjk5SG9ZUWg3TGhtN1FxTUxFbk5ZMnJIWWRNMzJVSXFaZzM3UFdaTytIdmpMVlVHa0l2VXpRY2crcStydXd0b0hyZXhSM3I4YU4rcmhheVJ4RWdndTBZZWQ3WmNaUnV0OVBOL2ZUdXZxYjd3M2s4UmdHL1h2aEdhMG5ib0Q5SnA0anNqK3pQaERNOTkwSENiNnhWTytMMUhkcGpYTmNrKzhXYTFxeVpzaStDOXEvcmdKMWd3OTU5Z0QyZTVnL0NqaStpR0lWTC9OaWVHL252ZndhZHB5S2VjWTVUVGo2dVN6WEJ3Y3VDVW9HMEIvaXVuYTUxaFhqZ0tCdUZMOTZ6K1Rud1BHTEtuUWpidFczNHVmSHRSckFreUVCalE2bVlVRjdaRWRlMjA5MzliY3hqYm1VN3NGRjNPZWc0T2V6OWVQYmRDMXlmVUNxTGZJZ2pTKzhFUzlSYTU1MTQzZFFqWkh1ODQyY0VPcmhWWnFCZ29kaExISjkrWGZ3T2lCR2tqNDBrVWQxRWJpWFIrREJUSXZVQUxtV3g4VHJGVDBDS1QycEdoaVhHNzFENi9zZjNzOWpUMnBXZWFQSFQ3V3Z5RHVQTGVNZGN1TmFyNmUxeFdKSU5jK2o5STVXSHhmbTZFLzM4RHFxNDJjbXZ4N2Z2dzc5cG9YSk8vdjlYdnFZNzZqUGp1b3lzVGZPNHpuTlFVbGNNWEhxcTNzRmF2bGRaVzRaTTkyV3p6cnZzODc3ajZuejd2Vk9vNmExbTF6Sjdlc2VML2Rtdmg0bjZzdzkwbHpUN2R2ZGpya0RYYzI3bktNa1pvN0Y0aXYxSm8xL0YvWWE4Q3hlNm0rWHVVYU5hZVJxdVQ3ZFpWMEdkdTNEMi9tQllXS2tnZG5heU5lRFZveVMwUllkOFFjdVlTMzVETXIzQXN5OWFXSCtmODJMbE5RNDdMd29adWlpdjFJbFB2UGkrWS96Y3ptT2h4U0RBRGk4anVqeEpKY1RsSzVYOWpycTFXT0JpWk1nb1Y3cDlUbGpvMVdRQkpocTY1VXdsampzRHNGRFdNQm5yQ2ZrT3JoR0ZLM1RKSExPVm9ON0kwTmU0T0lNZXM2QXA2N1NHNUt0STg3aXZQUDdZb01YTXRNMmhIL1Q1emxXQWZlUjh5aEROWTRsZU1JMEI3UDF6SGUxQldpQlUwL2phYVRpQnN5b3pCaUhTeEVUTGZnT3R2Vlo1SEd1SnVPbXlIREtpMWxWTmNmZ0JyOWFjbDgrc2w3amVxcXkzM0g2cmc2MmtXZk44M2tJZTBlTFp4aTlvZVpBMERDREhMU1dqM3lnT2lRbldnVXpmY1Y0bEtCUnh2d012TUwzc3BVRzltN3F1L3Qxc1picGJFWGVUOWZDMUpOdkgvdXkrdEUzNVZEeW5IcDV2OWlhZnRtMThyaTdjRktXWWRKU3dtKzErWkZkK0p5Z2U4MjBRbmFvQ1pxQ3FvaS80NXArUWU0dkxZa3RQY1p3bCtMUG1NVmRXYTZ5akxhQ3ZrSkpUT0o4STNCSFpwaGMzdU12N3hVNG5aaE9Sdkw5b0VNOUVDcDV0cWFSb2laNFcxVFhFV0tQbU8rYkx1UEZjYngxT3pyQStxU2FncFVlQWpXMTkzNEZudDc0RUMzTUR0MVBmWVk5b1hFSkh5N3RROFZjM2xtRnMvSysyNS9wT3R5RFhNOEtIOGc3anR5V0NubEpzMGZ4VThEeDE1ZGtUWmJ3RkJKekhjaWx1dERMM2swb0xtZ2J6blNNdWdQSVkxRGlOS1U0emZMN2Q3MWUxdStQSjRDdnZpdlBYNmJQZHl2ZjRaN0g3VnBZcXQ5MFNkK0pmZlpZMytIU2UrMnJSaXFqWThHMHdqYmt1eWcyZDdBdE9MRGErdFdtYTFqMGZjeHJXQmEza0gxWFBRZ0ZKZkNlMTU3cE9LNEdzWWZOa3VpK1l4cU5pY2hQTTF0VUF6YXZtM1ljOXl5aFNjVm1Sa3piK0V4T1NyRStwcEdSMkIyWlRoWlNQbFFzMWdML0dkd1VPVDVySmVlaXNzY3NtVU45UE02YjFURks3dXRhdS80ZjUzaXpzamVXVGU3bDVkbGROWjc1MmoyNitKdzJWTU5adk5ZTHgra3lmZlZ2YjFRdmtEMnJzRG5haGdubzdSLzkzSm1SK2hBMW5jeFhSZHhrb2R2YjYyNWE3ZW4vOS8vOThmLysrLy8rc1p3a3IzLzg3eC9ocjJqOWo4MXJzc0tUemV2NmZ3NlQxK1htVjVyOHorenQveFEvelNZSi91Ty8vNGdtbThrZi8vdEgzMjVzMmttSi92TUY2RUN1OHhDWlRnb1E3T1Z6T2puRWgzNkN0LzJtdjI4bk1QcjQwdXNNRkhJSnlDbHNMRVpVcnBwS1dVOVhtOEFieFVYYlg0OVJvbTNKSllBRUgyK2hnTFQwS0VQcWZoMTR2VTJnT21rL2dXVTJpMXk4RGt3bm85OHRuR1BYMy9YbnZVTi8va2lPQzZuZzk1bmV5S0hrM25NcTJQc2Yrc3RWRERMMlMyZERqdFZld3FPREVCSTByVzNrUFg0UlExV1lhVjk4MTBsaEpHOXJLNkJqczYyUFB3NDJuaE5oNmV4NjlxdXdPUUpLNmZlWlhzRGJ4MENsWlV0Q1gwZWVGU095SklUenBLOGRXRmRrVWFmOGZYMWIveEoxOVhYK042NjJqTng5SE03Rlk1QnowS2xzemt1WlhnZ1NobDErRDdtTlN1TUU1Z3V2aVdkOVErcGVRYTRtZnYrZm9kcEt4K1Q1Zlh1Yjl1azlUTU1tVG9zd2x6K0xsMWRYSzJqQ0YwTHhwV05PVEdlTmJJM2FFTGExTFBEMGJhamlCbXBhV2o4QmFPM1RVWW9Ea0lWUWFKTmZTSk0yUFhOMVFLbzI5RDJRN1M1WkNiQTBJcGZ0aGRMSmV6ejlMbGVBcCtlaGN5U3NBVGhIc2s3M3ZydmZUY3pPbmo4M1g0MHhjanZGOW1XMmRvR3I2ZU1PZHArVndYeGlPcHZ5bU95Y0ZGOUJoZUR0d2pEVCt5SjFXMnlKQmt0cmkyeDk1NU0xNTVMUWJWR3JOS0QyQnR2amtNaGcwTUxhUFZOR0prNFNlQmFtRnVmSDFvclhxUkcrcDY4Y1R2RTRBKytRTFgrR2ptNDVCVlZrRWJqQkNpVzUxYVRLeDdsa3l3alZ3VnZnS3JGb3d5TmFYSEFiQ3c1OXVnb0pNV2hJRDVmUHBKeG0xREVTeDhqUDRON01rUnFsRTI5RnlpUDJ6QTFHSitmMjh0U21qcjF2cWUvdWVJdHZEWkw4WnlXTWxmZ1ZKSU5nZTVsR3JwWUY3bUFicU5ycU5SR3RBYzdTN3dhb0NWSlJhWkI4L2RJejQwYlUxUS9mWjErM2dZb2IvV1Q5RUdiYUNtV3RPVktWVFVUaWVIZXhCVnVrcnJYeWx3NTUvdzU5ZFlTanhGbjNtNE5Wa0NseG1BemVTRXJtTjBkS21JeTM1Tm4yWFhvdlFNWlcxUTc5UkZuMG1zVStjU3BSWFZHYTBYSDdhY29uYTNsU3ByM3o3OGhicXVJNkVPeDg3SkV6R0VOcmk1MDNYemVGTko2RlEvZzl3T2JQdGduR2xDYVZjYWpYeE5XU3dPdHhpb29vSFl4Uk10b2hGYWVGamNwK0JUSzYzWUhpSndwTm53SCs0QnpvcU9QcjJlOGNDdVZOUHJLNVFDMnhqK1RrejY3M2pyS0ZscEdySmVqd05wMTBSNDJ3Ky95bG43V1dFMjlZNUFmcVlJdGNSVUVKYnJ6YUxiRGtDQk04aTd6Uk5sdytid1BUVVFOM1IyTDVzdTh5NjFlVHhDZ25DK3hXSEpxTERheTNCS3c2SVBkQTduQU9zZHg3M3NDZTJ6MU5MNitYeFBwUkhsSm5aS1dEUGN0cHFub3RKanN2NUROSDlJRW1neXhzb1kyU1VMb0FwUTYxbXZCemM0TURqNVEzWjZrZUt6U2pOTkRUNXlOQlF6T2piWFFEVFcra3RvN3BlWEd2RTIzRlhFbllEL2crRkF6SHluUFBIRzM5cHJPQnZPdHlHVVRYZjFzcjdVM1VrdVF4bFlDZmJpYXVKbGdXZE41aDd4dGpaRGFrNzQwTk9RcUp4U0N0Y2FEU2hmRzEwYUcwVkJua1BUWHBlbkErWTI2cnZOLzZLdVRCSUNGSTg2aXJiWVZhZHFIUTRvQldkU3Q3ZmJsSm9ndk9jeXdleHo2eWk2WldJdmtlenR1WS9sR2VkN1VkUGROak92NW9IU1lRZ3hZZk10YVNoOU9kbDFDaXJld3lGVWUwV0tsK2ZxVWNZWVVXZ3BYTjhBUGhrWjYxdm4zVTV0Z3Y3WnlpdWZYVnhaZCs5blZLOXRNZ3dRK3NIVXh0ci9MOTVxdjBtSTNVTldDdmxWRWEwOUU2NEdOVVNtOUtSdmkxcldtK3E2eGxSMlQxN0g5dWgxUDIyc1U3Y1B1OXptdG5ZWnppUFBpUXd4Uy9LOXFBOVAzOHU5MkxHdEJQYWZnbGc3Vms2RkhtNzZwbFVtNkJkY3BlRjhpRkNyWHdYU1R1U0Q1aU9uR29PaENINnR0eTd6SEpHMThvWlhBVlpvL3BPSEhXZ1dzY0FsdURZL1pudWtVbEo0TTRjdmNOUnNXK0tra2kxTkhDdWhTc0FPOURKMmJVMWtHUjU5U0VxRG9Nc2k3VzVLek82SkpyRlBJbkJsdGwrZCtTdm9kVk1wZzA5a2NId2ZidG5UbFRYVW5jb3U5V2l4YldqdHhpNzg3M3RsN2c3c1gzS08xMWNLTnNod3IwNkJSMUsxcndackFGKzJ4VjJZSEZYNExYRTIra2ZaL3BYM3gzUFBYZGZkUDN5UGM2QjVBT0JPcTNwVXpjZmFQdjRwUkswemFteU1Tek1ER3lWL3ZoNnA0WHVKcUNYaXFrSjd2K29lTDlWUWVQdjR1Q1JtUDRPK2pscTBEVnRtSGltTmVwSldkeVVUZEtVZFBDb3h6YVZveWNDc2tkSmtuckRlQmQ4S2tVSFJzL2lUMWg2L0k5cGYwUVRrbGFRNTJzVHFlKzl6d05tenIyTTQwY0E0Zksray9QMXY2TW1xTXhVamVZMUpXM3d2c2tKUmcydmhkYjdGalRpeklldjBGZXAwcm00WXhVRGFYOXM5SDhxMEQ3S2VMd2ZoVWxvalVCd0Z5M3NuSTFndFNDUUMyL283MUIwMm1FWFFkaXJlK09vRGJqOXBDc0Y0cWp4TWxlaS9wTmtITUVlZU9yOG9Tc0gzVVhhR1ZWTC9TNjlYQ25lVWRvaXRpTHJ3dHBlaG8zV3QvaHMyMzlBRGxCTXgvUE1mdnJIVUFWWVd6cURob0k5clNCaHBhaitMVmRhYzlacTZhNXV5VGswWDBmekovdkRLa1kzeVlkS1ZCakFITGFwVDJZM0FvdzAvTDN2eXFYUjY3eElPVHcyZURsK2E5NUp2ZVhMU3pXOWVQYnpaU3VQcXZMM3l0L2VDNmVSNG14bnNBTUNucWVYNlRzSWtsdXorSmNtT2x6MzlWUzFCeFNPL1cySEZRd1hEcHJlQ2Fxc3c1bVdva0MxMnQzV3IxMnBEN2I0ZlJuZDhmL2hrckcwdCt4N3hqK2xYdmd4dmNlTndCbFBGeW1UMXlyQTZza2o1RnJuTFhETHNGWTVLV0doK1djZllSOWRROXdjRTVuSy8yZVEvVUVpZjNyVXJ6WDdBZHVvUzdvY1FnejVCRU9GeU1jSkRqbE5yU0I2Y3dSeWV0b3JTT2NkKzlPbElQeXVkU05qNlB5NTZlQjJacEhyb0lGMklqY09kZmZSOVBLT3ZwczNrVnIzYUkvQS9CTGhjNEtIdE15YktxbW5mVjhmTGpKbnBwYVVxZDlwL0hMZXJ6Zm5pdmZ4emxyTGNrL1M2M0d1cy9IVWhVRjlLOHJyTitaL3VaTFVVbWNGVkFyQUpaRzFyeWhvQzVRS1RJS3FXNnBnV2RsTWpMS09hUXNhVzJSNlZ5bnk3UDZ2ajc4a1ZObENzc1AzbWZwdDVtRTAzSXh0ZkhneHd1emx4ZHBCakpXRW4zYUo5M1M3OVJpMUM2OU8ySlBjUk4yUjFxZTkxVEN5MDlnZEhRTzYxbHFZQ3NLU2pZcGFrWnAzMlZ3eEVNWkt2VU9XTjFkOW5LU005a01qdGo3MWxNRzB3K1FQSGFWT0d3ckFPVyt0RGF1WDA5bC9VajIwSE8xSTh3YnI5U05pZTg1NitqYkczbWZ5VHZSa0paYWErTFV6NFE2d1l5M1VjYnJlRWZFU1p5cHowWVZWcnI2RzBBTnIwam9YKy9sTkNxdWgxcHRnelR2NDJXNjVXWEx5K3E5cExKM2U3cFdWTi9kcjRKamJGMzVuQW9ydVJtVG1mZmkyRytPMXE5d3ZyVFBHcWd0c1dlWnkxdWljL2U3YXlrSTNwTTREck9ZUE0ra241Um16U3ZJRlV1L2g3N2JTcnltUy90QjM2YnpkL0ZuNSsrTnp1UmtoMThZL0p0REx4dW9hWUVVK05IUEZYOHA0RkVPYjlQWFp1UHBCRTRwZ2lqNXZ5ZFI5TFpjL1hyZHpsNTMvK2FBeWdJRTZScUx3R3lsWWRmQ1VZSngxSHhPWHhPREpGTlo1RGJTaWZ2MUNScHVjQTQ1TDJwNi9EZjgyTVc1c21zM0NvRG0wQjB0a0tvTnlVczRjUjNXNEtCZUJqWURYYnI1Y1JVOU1FZGJoRW5nRDFhQkZ6MVBjbjZjdmtOZEovUGQzWmRldHppK1Q0Ky80OGZuNElTUUhMdnBySDJ2ZC9YdnliR3BqdWVZSlcyTUR3RTZtTVd3amwzajVsUVRGYmhVMlZCdHJTTlhFVjdXeG5TeUhKQnJpUUhNME5aZzhmY1RldThMd0NBREYzYU9maTRQc3VUTmdkM0VOQTVGSU0yZisvRG81eGNDMXNuNUZ1dlQxcGpXT2Q0aVBGcVJleFNaeHFidzVjKy9TeGM5OVBqTExYTE1PZWd5bWhzeDZ1cHYva3VIdjhRbllFbFNYS0NGTWJRZC96Qm1nTC9TQmlZQkdMdTh0c0twN3cxKzhZWUxGREtKMGFCYTdGK3BSaFlNbXFISTJZYXFzMkFZY1Rwc05zRWJuRzF5d0lXbUlDOVlYdzlwejRBTkR6UkZmRzhFUGpIQXBmUE9EWXJ5SnVzVXFkcWM4a1MxaGFDRHdoUGcvTnlqYnJTRnBzMlMvdDZuMm5Oc01ETElBcGZHa2RLbWViVmdxOUsxa3RXVTFnSDhXZ3lMYUtGWlhFTU9XaGJBbEIzZWpGNkZHUXhGczhBYmtPZkc5ZE81ZGlsdjZsYUI4dzdrK1NBVHVBVXArVmxFa3NrU3VKS3RONllieGhyaEFOeU8ybFRuSVV3Z09XWWNPUHBNenVySnU0Ylc2MXFZZWU0b2FHbGhYMjB0VVlLL2tNTG1xZzdXWHd6R0U3a0pwNG5KOWNibnBXYXJMT0FYNG4rdU9jNkxqSnh6S0s0REN2QUUvcGRsakJXcUhValBlOHpYVGQ3d0Z3R2dGOEN6TDVCZ1FOTUdoazRybEFTWUFsVHdvV2RTcmlvcmd0S2dxMjhuQU55a0FCNWtZb3lXUStCMklCYzM2Sm8xbE1BYnNHSDQyZS84eHB0Nm9BL0lOTlRPNjE3cUZwcVJ2MWN3Nmd6aThNTHc5OFZ0WlFFOTkrMzNtZjRXZFVlNzhQQzI3YXZSS21wcnY3NTNuOGsrdmZYVjFnWjVUanJ4Umhxc295VXA2aTBsTWx0Wm1MVVdnUmRnMUc0ZEptNjRBVzhzR05JTUdwRm40YjVxN0NhMlF0YWJTZ0cxclRUTXRFM1FIc0ErRW1ZSzllZXFEUUpXY0dRYUZ6d3hLd2FhM1lMd1VkV2c0L3Y4R0FhSWZLMEpNWjFyMk5rQVlvQ1lEL3ZFYkFlOFdOOHVudTI1WndDNmlWQ0FjVkJvd2F0bHVjYWhaKzV4Y0E1SUtORkFZL3VKOUxDVzVsc1BSenhyRVhSQjg0dytuQytlVDVpUFM4L1V0bEZieDY5d0xaZUdkMGVEazIrUGwzU3Y0NmhMNHVmRGw1NmhJZDlXdmp5M0c1cG54Nmp2OGtaVTQwOVh6Zis5K3BFTjN3SDJwQUJwUnZhNHJ3YSs1UERudEFGWVBpZXUrUm1Zb0puTkFET2drWko3WXZEYzRSMURmcFpYTzd0SVhqditPZjhNeVFIVXpZR0JNWGhPa2s3bzcyQzRHN2pHSXRlMmdSenBYUjVDQUZSRnpVRWRyZnRoL2hsb0VPbHI1cmNtM3NNbHlRRWczNTdwRmdEdG15U3ZkOGgrUXdlWWx3YzY0RFhCd0JLTGUyaktoc3RoVFExbUR2ek5tNEFNT0FUcmhnM1o5K3M3K3ZNdUptNkV3NllFRU8rTVJ6SDdMTVNjVUkzajUvbFkvWjQrUGE0b0tIN04vQlNub2VvMCtybWVQTlgza1FLbVVtMG9UUDRlNGlyZG85UktMUUU2MkdtUStvekVSbThXSHlabUp4dTgrRjlJN0FrZzlpai9ITXhIcmFlWHI0dDdjNUREeEVsdTBTRWFKMDdDUE9Ebms1ZTNiYjlwNFVERlpCL1YrazJvejdac1haVjBWMzFiYi9pdUZBaVZ2Ti84bWErcHo0V1JpaVNpbnJsZm9XUk5OWFdMOWNjSVFnR1cwQ2ZjK0Y0c2dQbDd1OEczYXQ1NWJmQnBhYTk1ZUVQcVlQV1RYY2NUdVhmSzV0WHJEcUtuYlBoMFg5QjBIU0R2RFg0ODlIUG5RSGZrR2EvRndUcUwxeVhnTlNjdkZJQTh2RVJKaXcxYXpqMXZWak1rNDNXdWkwUkIzUXRvU2laS1FjYVRBYUVMb01EcW1ISTA0SHJwUGRSOTd1VWhWeXNxL2QvV2ZqNWxTdlEwVy96RGVyeW5ya2dOSCt1dWhRTXBYY1Vxd01GdERlTXlPS0x3VkJRQjQ0eEVLUXprOGlFWmpVTVppd01WOTVBREVhek1vRTNpcFlXREdRejBzcWc3Z0dIVlV6dGNrbmVWckQwckMxZTk3djVycngyLytkN3pHd01uNU8vWFUvVjZTNnlaenI2cnVKN2VTMlBhbS9WVzF1NjZKcWNJd2dnaDlpb0thSm95dlRXcVB6c21jWkRIekg5eTMvMTg3NE9CcFJNSEgzWnZqdjdldGZqNmZCdk1GaW5VOXFheFFzdm5OeXVMSHNubjduamRKT2J3YXhaSVBBRGd4cjVicGVYRkJndnRNR2JQTmd0Y0g4RGY0WEowY0lDOE1WMWFLbDluNGZMSjFyLytiRDhlL2IwejQ3SDVxVHZBeVBSVGN0NzlaQitIelpFRnhJOU9LeUgzang3aitMNkVYNjdmRjlwZmc3NytJbDZCcHNNU1A0T1BVVTBDMTVqVW5SNzB1WG9rdjBaTlMzc3g4V2JpWGRUK0xiNGJ3T1FWNUJoR01LUjZZdFlXbWZ1Wjd3NSs5ZHVQKytlMlBuc1ZCOGMxUE9xZUQxYzF3Y2lldmtLZXMvaytlMVNlSDkrdUE4b1N2SW5jQnRuNzc2VFZhbTJqS2swaFdSS3gyRGNFSDFZSzFxQUVUaGhhTXhBKzAyYWM2VHVramc0VWhNcDBLVzNlSzNpWU9rVlBlQlcxZHhURTRBMjJ6QWVPMXlWVXA2dkxBT3pzZXZvQVF0VndsUEhqa2ZkdGcwTjV2V3NnRTdNNkRYb3EzT2ZVZHpXdEFHS1RISUxwbDVCY0xnTlNIZTEvdTYxRllPc3ZKTDRIcnBnM1FGOWdSK3VSWE5PVXJlMEhxcUVFUDJ1dGtXbkZ2cnF1V0xkNzdIc0JFeG5RRlpTdy9rdUZWMTQ5Zlc0Z0h4d3EvKzVXYmJiMjQzVG9EdWFCTnpod1B3ckVDT0hVNzFCWUcvTTMrZ3k2QTFKVDRxQ3RrSHV1aEtxVDlkb3gwMEZudy9mMllwMnZQYWE3eER3NWtwNUIzdkZjVnkxR1M3eEZ5Wmc4SjFJcndMT1NJamZtL25BNzhyMDdaTFkwRUZSSVd1c0FnUFlqMmcrZGdlZk9YS2JHa2lCVDhOblZ5OFNOMHNBZFdVaEdWNUpkc3d3NWJOeDFac2pFODN2WGNKeTAvNkZyaVg5SFNVL1gySVhtZnVXck5LZXptczlUMUl6U25qbFlUMXpxNitjenI0MmVpUmZRbS9WR0dxMzdneFhNaGNGM0J2UUFHNHdvQVlCU1g1MU95VDRrYWtUemVERnhSOUJ2RDVaUy9oZ3B5dGhhQnBESEtnNllmekw1LzBSMVVrYlkvT0s3NDJXWThkNzU2QUR4TGlFeGFiVHR5MmdMVm9BZHI5U2RGNEU4N3liYTF2ZDFrUVBSdnNPenBBb0E2M3VqTFhLcjNoTTI4NWZ4bjdta2g5cDluaUxJZDNLQUpxd1RzbzZwU0pQTzkxZEs2c2xrdkFqRmZoRHRZOVA5eEVvTEVpSjR4OEphSHRPWWx2WTZRQmdCVVpZbkFFaU41aE1RMVRIU1Y3bm5qRis3dzFRR1hDZnRZWE1LNmxTbDR2Y041TnphWkhBNE4zWXRzOGZySkxkeURoZUhTeXVXMEFLK2o2K09xV3dEYzN6TEdoMGdsZWxMZHZBQnFYdm00eDR3L2NKNFN6MHRmRFpQYnpYUlRKOEZiaXpoRXdQWHgrUGRnZXgzZlJlbmJOL20rUldyclR0VXM3R3RiM2tlRnBxdExES05OWTMzMWlwUWNTb1JIekZhT2hzcHJXYmhlcVgyVmFwdmZ2ZmVLRkx4d204TVlsNjNmT1QrK3RMQW5hSDRYWm5laUR3cjdaSDRVY3JqbzBPdkF3SmUxcWl0ZjBPcWxvSXdrSWtQWWRQQjRleGhPbUpFTnpwSHRIQmc0Z3oreG5Cc204UlhBS0tQM3M0ZW02NHIxbS90eUt3alo3d294QTE2cGhZelBlazQ3T3JyaVR0ZytJaUlyMUdHcHhqL0xXTFZVZThkNW9DZXM0bjczdHV1LzdKSW9TYzNmMXY5eUZwb2FDc1RQaWZzNDlaL0RkdnI3ZmY1MStTSHJVUlBzK0hIZUZ1VkFMOSs0Mi9wTFVQdjR5RlVSbTlrWHczVTZTM3hycklHcGtKb2VodzJCK01KcVV2ZDZJM3NyU0E0UitxMTVhSVFxd0lzRGJ3SE1DOHZyMFd1TVQxNEMraTdCclhwVWU2YTlqcXNSc3YwUTJUaU5RSkJnUUhKVzNrOVJYV29UU09WOGlKZ2VXdlVYWEJTS0luQnFmd3psZEhycFgzbnNEbG9vcWExdUNsbUdjTG5NMzNOcm5IQmRWU0wzZ1BGY0ZGaXkrQVFxYTNzbkZqV2VhL1VYbEczWlBuem9QaFM4bnQxdjBaTjhOeWNoVW1yeWZPeVVNVkxOQ1AxNlc0YU5wMzU1RkVtTmhpSFhpZGF5UWphMUNKUXdMcDNjTGg4L3NqMWpnVU0wRHlQOXdWZ3ZZamRYWDBiZEtrZm1ZZ0JMZW9lc25jWVE5dG00R1d2UnpGOEozc0F4R25vSmJINlRPdVpsZ2J2dUl5SVJwc0xodEs4Z3VYUWM5OTlJTTg4bnJnTk9yTkx4cXp2UU5aVDc4Nzd3ZWxNUG5DQnFJcVJTVVVxUTdPMUtOYmVtZnRML1F4cTVDSVVvOGo2YlRMM3FKWUkxczEraDljSXZldzRCZkZvZERpM3R2cnkzM05VMi9vSGFlK1FlMkp5N2lRNEJaaHVkZlRzdXhaR2tsNm5MT1ljWWJEclArZmI2dmNyL1g2enRYZ3hqVm5nN2c5bjNvT2l6eXFzaTM2ZGN6V0tPZi9FSXpta1FmWk1oaDF5TnNmdldNMDFWYjZIczhmOVFQN3o5WHhkYnYvTU80alcxNGt6cFdkU1hwTVVBNWkwR2xKN29URGZtNWpHZ2Mrb1BJWDZtNFJOUGZaVjU2ZVhMWUNFL1NRU2FaYjZOdWpzWXo5eDFtRW03ejlrelh5eWIzOEo3TFBIbWY2WVBlNnE1NmZsdnRUMUdkQmYycGZhUmE1RmNrMFFmTDR4LzFMOFpML3lGZTZIckdId1FFbStsdklmaXIvWDhNUURMNXBwd0REaXNuWFBwUHM4SmMrQTVGbk1OMkxxOE5tQTJ4QjlnQzdWY3ZxNEk5V0R6WHVxZjRzKzZoRXVvNi9zMGgvS1J1ODdLMWIzNFo4L0Y0Ky8rbzV5cnViYmVQYmI2aW43S29IVCtMZnV2OUtlNkUzcm04NU1TcjRnYkxZRFBqK3M5OW8vbXY5Rlp1dFg0RDRzUTVrOUVPYk5ZNTV2cnFtNFpmUTJjUWR2UGJORFJhQm1GRmNjWmtCRy9PeWQvdDE2cDNRZWFWRytWM3lUWCtLWXhNc0ZwbHkwN3JOWTcwQVBMTXgwa2c5dG80em5LRFRXK3JiUUY1V3FNUjAxQUZFQVg1aTd0ckxUV0s3RUU4b0h3Y2ptZThYejM3QVhOdDE2N1lkL0hHSFdhUHh6eEZpNVNMMm05c2l3YTcvNmg2K0wvK3cxQzcyUlh1QWFpOERyM2RJWGNFTFZ5V3pUaVVGWXlUVFdvZnAxNnF0R0ZpWTR4NURUK0VYMlllQk9yTStaS2x5b1M5TGp1UzBYZmNrOXFnQS9NcHlPRTJlRG1pUGNkMmg5M3VzSWMxMzJ0M0llbVU0RFJCMnEzOStTS01pVHNmRmZqY2FtakpOVW90ZERaejJZVzYyZkJ2QllHb0d0d0QxN3N1K0xuNjBoa3JwQjZnamZSUnoxM1A3c0JURXk4YUtLTzNJZU04ZjJWUTk2b3JQQXB2VUVpVk5NQURGRjNRWDd2NEFYa2NJMTZGbms3dkgzMmVPYldFdnc0enpaQXVZeDRiM1V4OVlQKzNISjVwN0xKeHYrWC9vOE8rZFY5ZHJ5RTdKSHZDWmpqc2RrYzFxWm11TG9QcG5HSVd4RzJ6Q2grQ21LVytZNEI1amhUZTBDS3lXSEpXVFhRM0ZMOUxxRll5d1pabExFazRwOTFDTk1wZENUcllHWjVNK2lmMXlYWkhUK3pQcVh4VnEzUzFncksxUmJJTG92aXhsbDF3SHZRKzlibzlWclI4VXgybFRZcTJlWE1MU3hydzV3MkdUWFc2NDNTM3VuUkkzNDlTZjRVaGYzTTNDZExNd1dxNnIzVjZpM3R4TjNOQitxQnNPS2JUZ0dBSjZOWThZWmFqckxpWUNyWnZrRXZXYnAyU1YvZC9qN1FkZllqNWZHMUdvVXg3QXlpakV0MWVGSmF4V1lnMisrdTEvN2lUR2ZzSHRYdmRlVTdtMXBqdkprTDJyZ3NjdDVXYjlOY1JOOHorb1gyQXdXWTRwOUkxOW5FbDY4djNrZFFyNW51eHA3UDZEL1VlM3ZLc1F0MkpNWE1mYmRFUTVudEg4aS9wN1hOUlEzWEZxbmVYMTg3VG5rL0xDNk9OK0NWN1lCek9ZWlBRRmZiVzNDcnBNTHNGRERCYXNodzZWZ09nVE53a2NhOGdzTmpHMUlEdHdsYTEwRGZyVHZhbHBreHVUZlVtTFIxWE1ZTHFqOVhGc3NtbjFPOUs5TmtmcXdDWFBmV2lhQWZZQ1pPUWlPNXR5SDluWHg1dmZ0OTVSVEhpNEQzUGVjZEtKcTIwaDkySEFoNCs4enZSRXVuU3RpVXV5OEc4QVJyM2Rmak5KbjJiMDVFZ0xuL3Fhczl6aFVXMm1RNE9XTGErekNTa3pGQ2NlWDlaYWNCWjFidFRLSUlWZngwM0sxMEUxWURINzlTdTdMbnBGY1BzenlkY1pudHlCZ2ROWjNuNno1em1DTGttQVZOSlE0YkRPOFliNTJPTC9RNGg3VEMxSC9wYyswYi9vdmU0YlBmZGc4dkxXVDZ2Z08rOVFhK3NMbTBURkJuNEVlOTBkeDNIOEN2c3pPOGVOVTI4SU5GS29sSXZEMkVnZmVYeXIyV1RsL3JtZG9jc2xzcTg1NjVjOXJYQmh2TVZGRCtEOVpkN21KbHRuSlJmVEhUUGRJY2hiRTFvTFViRThXNzhRd1RIVHRTTTRIdmlGVlN5WnVORGd2cEhZSDNJbTB3Y3hwRC9aNTk3ZkJzaFlDZ3Qra3J1V01zTGZPWm5pN2FXU1N1c1NLcWRsaFo0cGNmQWlwcms0aDVOM3NTWGtLMzRUckFGeXBrUVdxMDVBU3pYNFhyNVBFd2xFY0poR09ET0R6Y3BPSkJXcFNUMXl1R1FQOWRITktjZjdBdjlvSmdxTFJnZW1EZ1I0SkhNTWJIQ2pHZnNoMWJXTEszeGk5QVZiRDdPVDF1Y0RmcWhCSkY5ZVdoYW1wbmg2SHl3SG5rY1RDUHJaQTZrQkJKQ2VWTWprNlh1T2QzZlA4WS9CZS9KN2FxcVBkaUhPUXc1VzBIL01ZYU1NZWxuTjNmd1hlZ3VwTFFhemZGZHBBU3h3amR6ZjFsd3VCRDhMM05oQ1BaZnRhdkFWZEk1dWFaWUErbE0xTjJzamV1SHA1YVR3VTYwY3dicE9Nd3dwSzlxUm1uRHJpKzBBeGoxY0VpZDhwUUg2VHA3K1V1TGlrOXphdnhjcUd0Ty9tNnBaN3E5bmd4WCs2UzEvMW5kakMzMlE2Y21DaTR0TDZOZGZpWjVFRFVwMitjbDZJVTFIWHA3OHM1OW9zRGxKOUd6Qy9BTC8vaE9xOWdYNVVyZ25JREk1TzhzakxOY0gxL0RMWFdjeWFzK2xUM2h0c0l1RHVXeHFmbVFqZlB6N1JwRk1Od0ZGUzNEZ1Q4VTJHSkZhczZmTUhQbDBjTEVFY1dRbXZtQ3pLNWhTbG1jWHl6RFU2NjAyQkkxb3Yvc1lDcVp4WFNldHY0QksyRGt4TEJKZTBGTHBPaWt6QXBhNEZYUndlKzU1ays3UXczK2hzY05nZHJsZ3Y5ZlRucDV4M2RwNEx3SFdVK3JiRk9hK09lM1ZoY3hSSDNYUFlwelA5Q3I0V0ZhNGJXWmhPaElsemlOeDl3ZlBNMSszcFBsN054OVFYRXpkSTVJMXFScXNnOGFtV1ZwZlhGNFhwTlh0L202anByQVBhYTJlYWxNQmRVMEl3N0w3eWpnTG1udWtwdW5jVTFlK3djMlRuWDlSR0pWMHhKc2g3eFlTNkxtYlJOT2JzbVQ3VjErc0prcUU3YUJTNkloRTFiMUtwWnVJRWVreE9XdUEwODc1TXhYYzVhZVEydmxUdnNRemJQS3pjczlsenJjTEVOdkk0ZUVmaC8rUzZVZFlWc3dJSm95eGZqV09VUkxqZjFnK29hVkdPK0hMQitFRFZlZk1RK1AxN3pBeldlTytEeEpJcFNscHBKVzlYZXVaOThmcGdIUjFwVktVQnpOKy9NdDR5RlhxWG1VM1d4bkNhR280T3Q1dTBCbDVZdktzbGpWY3V3RzhjV0M1TitUcnRlT043ZzE4ay90YkFWbHBzNzlqbStINFRKMlVqSmQ0WFVyYlJGYjJ4ZStCdGticGYzR3c2Mm1ueGMrV2M5Wnc3em8zWHlkcWp4Z1JVTy9ISlZPSlEzZUNndlVpbHNiMjU3a0JyTS9Gb0xad2JRTEQxeEF3R0Y0SDVzZmNybE80RFhES0hJVFUzUGpIT0FtNEZyWnVwUnQyeU1PRHVMMEhic3RBdFNad3NWRFpOMUxSK0JaNFY5Uk84SVRuTmgxMTNqWnFLNmhwQmYrS3VCcXAxOFNYM3dOeEpHWWZkM3dpc3puNlV4NUQ2WmpURnUrU1RQWDU1Wk9ZbTVGY0J5WWVwWGlrWVVwRWNvTHJIdkYrUmMrT0dnUk52SlJwZVF4NVl0VjVKWFlOY28wRjFZSWFIWjBremxvbXJOUUkzd3BmeE9kSW1JckhmSEZXWmoxWDBFS3BNaWlWeDd4OXZKSmxNUE9zUUdkZjFkR3JOZURyQktsd09HcUtXRHQxYjZYZHdQWk5JalZlK09xVWNKWGUwWUpncHl1WG5CbG5RcCtUNkVCWU9Da09nTlNMcmY2YnZrR21rL2VWQUNkUUloODBSRG94Y1N3ZG1wZGRucXpBRHBLWWZKdGRiZ3ZYUDlIOUJvMlhPOUZrcG44NTltQWF1a1NGUzc4d294aGw1ZXVQZCtxQU1RM0p2VGFOL1BYMmFJcjcxSWVmVTE2aUpzYUFQUVo2L1J1ZVl3VGFzTW8yV3FFWGs5V2dhWEV2aU9vNkQ0MUYzZHpHenpuRUxkMThiLzRwNk02YTJaVnhHaUIydmlZRjVuNHhpMTdVRDNYTVlGMU00YndRR1FNRGh1SnFIVGhnWHZHS2QxdVpGMU1PZDE4b0phdkFaZmw5dldWWS81alJQaVRMVWRIYlFlM09WVmQ0SG9zOTlHV1pIMktjdTR6cHc4K2xxQTNiZUIxeERMRjhXM2craE9xYkg1SEZzcHV1azNrQ0pzZTYxd1RpeTRhc3hCbXpmY2pHTlRPZmhlajlFa210VEcwK3VieWF1SnM3TDdwaXoxc0NCMTlCQ2VIZCtMcUh6Y3JxV0tPYVA1Q0VDTGpUWFhTRjd1NmlkUjJPZGhTY21lRkpRL1pZcVhRYUJMMFp5Qks2Vmt1dkkwTnBvaXRRSDNtZlloc3RSREdiSlppdWJ1TkhxT3BkWkJ1ZlFrTVhPYm5vR3pIT3U0L3prOTZjVExPZTk5NmwvU2QwV2NqeWI1YUJtaDlRRGpZa1hYTjVmbVEvTjlYN2RoOFdTWTA1QTNQZFdVYzRCdHg5KzlaM0duOTluaTMvMGxYTzhsSzlmZm1SK2kvek5QUTFGNitpeXlQUHozczlCcWFQRFVoOGZwdytQTU5CTUd3VE1DelhXbHdHdFlaNVRnZWFEUjJvaFBQZVprUytyWThpYW1rK2F6NkorVmNFVG5lazZ3NFdUNTdGQ0ptaEJ6a2t1Rm1aNmMySituUVlxR0ZGWGFuVGNvcnRTQTM4cVl2WnJZaTNmcGJNQyswVEY4eXEwREk4NVBtYXdSU2J3M3VLZWFXV29HZkg4UmRRRE8wVEFsNVRSVDhsenR4bFNXeVIzdVdiS0RKb21kOWZJWlZ3RzhMb3lCMXVVYUlESktyeXphQTBQT2pLZ2ViQ2JUc2o2ekQxWEh2SzhuZnpOME5FdHJrVWJzcm5zOFhGb2ZBVGRGZXFuNWkybS9oTERjNUxDVHVmN005UENWUTJvWjN3WGIraHN5OElNb3duMTdvZmdZa0ZqcGtjeDh5NzRRekVkWWJwbXp0M1BJKzNneXQ3cWRkK1lXMmNzdXFCWk1MNE5QeXI2S1FwNjFJVldvK2pYY2d0V1RFNy9wSVJqd0Z4L0RFZFBob2hmV0FtYUtJdVA0cC9YMWp1NXliUG9uVGk1dSttYjFER201bmtPYUdmdjEzbi8yRzBjdnlQUytMTnh1UWMzZlg3eDc2OU5VZ2NMOW03KzRVZnFsK1NjS1JHUDh0TlRoWGZZYWYxa3V2eGxUcUd3TmpndmNlS3Q4Tm5meStBbnZ6MU1uOXVMcC92b2xmeld2a2NOZlpKejJCeXFZYzM1OUNoeGNFQTFsc1c4QWZZeXdkaCt3V01wMHgxNXFzTHZJdEM0aDNjcjdSbWdsOHY0K1ZDMzByaGN6aXRKN3JLTjFBZTZid3M2Zm45RlArMzNjT24vTGZwd0Vqb2k1N3dyS0s5WjRHN3hIanhaSDd3SHQ2WjRjc3pyWmRyem5VVUhHVzBUbm9mMWFRK0dleEhHdk1jTGE1L2lOUEU5OHJKVFBMTC9kRThPeGI5RmZWdlc4NmhaYjVWNXE0d3ZKY2FsSXowazdqdlpFZnRvVDMrVkRzaG5yUHJMWTFXSjUxeXpmcjFkMTJOMlJzTjJLdVc3TXVkK3ZwVExvZHVBNFRMSEd3ZSs1MEdjc3hWL0s2UFhjZXh0cHNRUG5uMmtsK1VvLzN5MmQrcnpVdmw2cENXeXN1N1EzNVhqQjBDUC9lazllZkd0K2ZCUkhzejNwd0t6VDcycVZnR3IvUm5lSC83UGUxOFQ3N2x5cnNzNTcyV05BSzYzc1dENmV5V3RCYW96b05BNWtwVXQ0UDlsclQvNnUrdTU4RzM2RzBmM3BkVFR1bDJIb3A2ZVFyazJLTFEvamp5OUpIU05mN2ZleG50MEk0bzFjYXhORUpieitxdDZHU2VmcGRlMGtuemVINit2VVV0L3BWUG1SQnhyL3ArN1YrVWV1K3gxSCtsTDdLWmx2WWpkc2VlSTBMc3Q2OUZjejl0K3d6cGFsdk9vTTNvV3BYM3lhZ3c1MW54SitIejk5TDRYZXVIbjlWd205VHlsKzRHbk44aTlEcHNSZlNmQmYxMFRPRFVQVTl2am5zR3RqR0tqTGEza1QrNk5MdnNEQXk4QWZGMnlzSGxQUHNjR2g5M1JEODQ1WnJ6Y29iT2d2WlNjVjhsMUd0cGM0eHA4MFRhb0dWeWZyd3ErTldjOTRXL2crVXRoeU01N2xITU5mbDREemtqZEY2bnh0bWNPdGhGZ3JWczdrbk16TE4rUnQvM0RXa0piaitLL3VoSG9UUlk2TVEvVElha0J2REQzeGl2OFZxaG4vY1RWM2dMUFdoWDhuNGM3WWgzb2M3amhuckhubCtPNm9VOHU0RjF6TEgrK2xxZjNxeDNKbW9QNzF6RWEzK1V4dFF2QWxwT2NTcGJiS25VUE1kbmJxcjNSYnVKUjZ4WmE2a3BFZmFRS1RsZzNmKzlXL1Bjc0g2ZDd2V2tjb2lQOFlPNnJPYU1hRXoyVDZhL1loZTRJNTVFeTd1Y3F6SFRBZDNLT3FHL3JMNHpMS3FFalFIMFpVYkxYS0w3VmljTmt2NEk1VU9HZENIdFVwZDZIUEUrbkpuZGFIci96TDRDTnAxcXpEV09CbUtiRWgralhkRFFjdUtQRDBCMHg3UXZxbVJ4MUxTVW8xZ25zRlJ4UEQzeXNwclVEM0tOTE5TeUFaMmxTTCs3Y041ajJ3WDZSZlpOaXo4NzRnVktPTCtST1hGc3dVbU5jN2FXb014NE96TjNpd0d6dHFFK3BaRHlWMHRDZ1BmLzY4MUdvY1FTOE9Iamx4cFJIUmpIWlBVTjNoeG5OV1FHM25kMXhIeWo4cjJ2ei9KekV5VmhjRVRtME5BZG9pL2doeXFNWHZtdE45a1VaWFZxMmIyYUJPeUExRkgyR2FvUlo3NS9oakRDZEs1dkdDczN5bUpiZTYvMlMwK3BzOEgzOEduOGk1K3dPcjhUUmZ5T2VSVkdqU1BPZ2N5MUFubnR1VVRJbTM1a0c5bTQ2NlRvYjMzM1lRTS9KTkdhSXJMbW1zMEd1a2IxZXdwREp2QTltYTBicUNwSzNqRlFucFZvOFYvakZwM3Y2RDMvSnZJVTdFVWFKazNGTVVzR0pMdjg4MXl2cjBqMmE1SUx3emwrdXErZzd4dmp1N04xb2hnbGdlaWd2NEJLZThzam4rbUxmTTE4VE9JMU1aeGw0NTJhTE9vbm5oNHNhVG1lNGdQRDNOc1NKSVRLTmxHby9RTzk2N2J1YTZidDREZnVEcXMxejNmYWNmdytmRS9SZTN2R2N1K1Q3SHFUMU9NWlVmN0NJYi9UL3RPWXA0U1J6YnY2YkQzakhQTy9IWVRLdTFsMDB1U2JhOUF3bmwzSWlMNXl6Sks2RjdYczE5UjByOVp3Nk5PY1E2Z0VhZjIzdXpUSUd6Qk5hanJMSWJhUVQ5K3ZXaC93QnZMbFQxQnlWZmRPNm96ZW9pWm51SThrZmN2MUlkOGk4QUV1OTVhWVAzRHNualV4TTlwVkc5UXlEK1oreTV3ZStZRXhMbzkvV1o0RTdpSUVueERRTXFGWVU4TFFBMzhiZjM4QnNrWndFK3RxY3o4Nk91UXhjRGJSTDRKalR1K0NONDdDclc4aUZYbUN0WnpqMDlKM3RLbmxNeld2WlpJUXBYcHR5YWtVZUFkK3pyZVl6aVJlN3lCdFZ6VFZYY0c2MmxnVWVXYmNZUFA5WnY0bi9ydUc3WVk0RjY5UCs5SXJ6OXBsUHlOTTk5bXorUE9yT2ZvZjhjeVZ1MEdnVkpBRzVWNm12T2dkZVA3SGY0ZERjYjE5ZFFZZWdBaGRRMDhzZGVONjM2QlFNM2RFQ1ltcEpVd1R5YXBZWGpBNzl0azc5L0UzajBPdHVJTy9vTSt6YlR4bXNDbURDRGY0dThlY3k3UzFBRzNFTGVZb3Q0YjkyT2ovYmtUb0J2T1JzUlVISkprWE5LTzI3bEFNZkh0NW8zVkZ4ampUV2pIRHc3UVl2RVJiYkNwMGN1RWFxb1VUeWtXd0hHTTNBczlac0ZsdldhNUh6RHl6MGJKa09FdGtmZTkxUlBJRzExbEovZzM4ZDYvZU43TUQxR1o3cUdYQ1loYTRsUHNNTEVQR05IK2RKSjFWL3Y5K0xEZGI4OS9xK1gzVndoVkpjN1BLTWNTUHB1U3lwM1hhai85aGY1QU5FOXczdkZnL014eVhkODhnN1JMNDc1L3lUL1dudHU2RGR5SSsvN3BtTVUrQTlUMTlWdU9kcktad2x4TGZkVk5TcjZMZXBsbkdmMUtyTkJzVWdlcy9sbUFoYUVQdEY3L3VUdVpoQkgzalduNFgxNyt0NzlaeFpUb1JVc3NmaDIrS2tyQSsxMjFwTUlINGY3MG5PdzhRYk5KaW05elhOcTF6bnFqL1RMYzVkQzgzV290Y3RORVJ5N1NsNHJwM3BpR20xVUUxT21KV3ZBYy9uU2Vsc1V1eThyVDhodFRjTmwwNUtjb05BTlZZeVBweHl1SnBySEQ2Y1RGeG44VkxFNFFQcnFaN2VNejZMNlVZd3U1Q01lK1g3S3VkeGRnc09XMUpQNmo3Nm8xeVRBWElGTVpmcmNveFVLN21rQWNMV0c5ZHpXdmU2ZzIyNEhPR1NkczJ1anM4bXJkOWdGbWZ1NDhnY3Ayd2VPRWNxeVlreHlTRU9MdUFFTmpqRXBFNkNmUDJmdVE0RTRGVnhWdWpNUGt4SGpNdVphMEIyR1VmRXl6VWI2WFdhRy96cVBjdHJFTlhKSmQ3dkpWclRTK25PbmtvMzZJUy81M3JsdGEvZmxjdElhK1ZjMWFkV2xWWFVoWjVyM3Y5QVMyZmpneTRKV1ZmNSs4Vm13SWFFOTBaWjB5QnFVNTNKd0IyV3RETEtXcy83T0d3T3AxUi9jd0Y5TTc2L1NUOHZpTVhRVDB4Umsrd1J4b3pwK3dBT1hQN2RLUGZSWkx4QzYydjIzS3hIQmIxaHlKY2Y1ZjcyZWgvNWRwN0hYK2VSbHMvb2IvRkhzNHZaZFNsbnpPdGx5cHRqT3BvMjVmaXh1WTFzN3AyZ3ByV2h2RWRaRGJmVGV4T1NkUUg5NnZFbWNyVmZLR2sxMFV6Sjk5aGVkNVJGVjg5SHZnYncxVGdPbDhPNi9OTzE3MnJmSnFhUlJhSnVYdUtBamdUYlg3TUszbWV0ZXJIVVQ1VHl6WCtuajNaOS9sdTl1c3MwZHFFaE81K3JmejdIeit6K3g4Zkx3QnMwYnRMWVpKOWxlOEdiLzlKVEJ2TmZvQjlkK0x5d3VhSnBaTDRhcjZKa3ZBd3pmZllLL2FPSHAvdnVyYkw5Z1pzMDNLbUcxd2ZXWG1PWVlUb0hwc0Y1NERrcGU3Y0xiYU11WUdURTJkVGFkeDlTcWt1NXg0STI4WTdPeUtEL0J6MHNzWDlGNXp1Rk4wUGdCUmpOb04vTC9IWU5xVnlHYXFHeG1Od2RyRkFpNHh0L2k1N3FhQldvemlHUzdUUGRrdjkxTFJ6TVAvTDROV0xGalQwc1dkOUtubCtFaVpOSXh4WEozQUw0TW9uUmlEd0wzK3pieXo0dnpLMnl3QnNvcUV2OWZFak5OWEVEc1M4Ymg4bmdiZUlGY3RxalozUmNJMWRqZmVJT3hkVUxNN0tvYXltZ2JXRzIxaE4zQUh4ZmNnNXMzNVR5UWEvZVQyK1lQM0Fkbm9ScXpnVzM2OEVhK1RGWVBoQXVIU3pvQWUrUXVsLzV6UVdzR2NBdlo5QVhrODZ2ZmMrYVQweXNDajVhalFrOGcvMjI4S1BOOWUwYkU5UFJtRWExR25nVzdYOUplYmJjNXEvVEk5ZmRIQ2hTM3IwWDFxN3REUTZSUytxdmZOMytDRTBudGNmRDZTVC9IZFd2bjZpT0J0Y3FYNHRUN3h5WmVjUHRQZkJLVEVnZGpFamd4UlQzc3dUY3JuYjhydEozRU9yTTI1OXhuUmhzS2pneTQrMDczcE5CNEkzZWtNcXcxMnFMY1o4MytKWFVHL3laVWk0cTJlZlV3TlZpdVgzeFJKYzc5K3RsMmlNOGo2SnpZaG9EVjVmOUF1NnlIdmlhdS9tZG9QRzg5RTc4Q3J3RnlRVVpOam1mWGZFWXM1YlJUeEZqSzgwbEF0Q3ZvdnFLZ2dZaytGQVc3K0s0RXcwNWo5Y2VmK2k5SzliMDdldk5MZDZMbzdqTXVhbXMvMWpraVBvV21YaGVvMWRIamduOWZzam5jcTFWenJWbmNkdit1TmhiTjI4UjF2Njl0YjFCeDFlbUIzZ0dLOXJ3M1QzUFdVaDlYN3k3SkxkVU1WazdXc0ZkZ0xnM0MyeWQ1UDdaeEhVV2Nwb3JHdkNTZmRXWVQ2QmVLT0pDcEpMbjV4eWtZa0xkNTlUOW9GcFhPcitrR0RQZnMxYWhXb0dodmtsM3RyVUpUU01EYmFOWi9sMjRoQzFMTktFM0ltZzUyeVZNUDljV0ZucWxERy9mamQ0bXNFWTZCU1lKOGdHT3dZMWk0Smd3L2FjcXZWRHVud3FZYkZvTFVneVcyVklvaGhwaUJtQ2cyT3lSYWppUlBjUTBNdVNDbDlvZDhUQmxMTTZOdllVa1NKd3NjTFU1K05meldhVEt0ZU5Bby9kQTlYVmJUQi9FYVBSTURjdkVnMTY3d0hQNmFtc0RNeWJQT2hUOWJHVWJVaTUwTm5GYlNwanBPWDhqTWxzN2lmcFdUZzlSNXZwdDVzK1JnRWRMR3BqVWN6S1k2VEg0ekhva2w4S0hhbjJ0VW02Umtuby9oRFZPNTF0VWR6TG5yakNNNE1kaFJpRC9yekZuT2MweEtjYXJ3TzRLT0M4Mmd4TzRNbFNIU05YV3I3WG1IOEMvWHdVbVlCZVRDZmpKbC93eEFIdEtzWE5VVnh4NklhN1c0TDZZSHoydkV0N2g5OHh0ZTc1bmJWamVlbEw3a1hzTU13dktBZUZ6VitsblJ6R2RDeHB6QkoxODBXTTQ5NWFyaisrcDFodzhlamZyWUpWTzF4M3VDSGtzdVJiQXVPYzY0UW5vNytkOUEvbFpUNDdYU3dwdnJ0SmEyNkNtazBadHBkQW8vMUFzRksyVnVPLy9POWJXZ05lVCtlL2NZazhOam1JZG1rR3NxN08yMWhOWHcvMjJ2a0xKWUIyNUk4QTNNbDFST1Yrd084eHoyYnpnUGZlcHhPbU55cDdoYkgvTGNUTlViN0pXTE10NzhZRDNoVnlmNFlaN1poeERUVW5mY1Q0VFlqcGVYeG1HU3Y0ZTF1OWY1ZmNSOEsyMWNBMDNQN1BiNXYzdnhGTFV4UmZXOFlhOWJXNThJOTR3MTRFeHArOVo4OGNlVlB6N2wyRlcrRkV4RDFRU1A3YUFkNmdUVDNPTmM1L3Fsc0thSDM3NHZoeVpYOTl6WDhZb08rSzAwTHFENVdVbmMyM0twYTRWRDR3RHk2RSs5bDdjZ285d1pmRzArZjRrK2ZleTJJaC9JVHlGR2NkaG9xeGw5QlhPOXF1TC9GSGtDcStDbVE2NHRsZm1qeFY0RmtiSmdQVnJLZFpmWnQyY3FUWFhQUk9udnJwWFdDM1RLTmR3ME84dnZIYms1N21TZVdBZDdOVXRtS3NqTGdyWDN2YXFhbm0rSDdVYUROc2kxUWV2NjBzbTNLOFZXbzV3b0RwWGRjUmwrM0o5VzMvTGE0ajc5SHE0ZitoaFpCb052eWFuYXNSOXB4dFVoK1dTYnk5b2dPZWNJaTNYeHFqaUp0TzFTcjN1QTNKK052WENmN1VwbHBYN3ZkSmVVTzVwQlhvaW9zWUMxRmFtRTZQdTZPMzFMaDRMZndGM3BDN2V1QWFXczNadUo2WGRjQk8rcEVidUpvZng2ek50RmtrZXZFUnU5bHYxRUJlQk40b243cjZ1bG4rSGY0NXFQK25XaVBzbEZYalZwTWo1bkpUVXJOQUhoTGsvMVRjYWVWYUdtdGFoWCtYcmtXRFEvQUlmOW13M2pWUWpReVIzYWZMdmRFajlLZklaZG1IU1dvYUpzUWt6UFNiMVdGVnZUVktiOHp4M2VUSEN3RXRwbHpXT2N0ODZzOE80dHVTZDVQa09jQnkzb1J6T2hsM0xMdmMyUko1emlOcTBKeHlZemk2Z2Z2OHAwMmtBVHdyeVBsVHR2WFhyUEhtODJTVmY4QWo4UllTZUg4VUV0VmsvOUJSdmxuNU1qSUc4K1ViT0NOUDJBUzh2aWxYbFBSRTZ6M01hbEx1b3p3STMySks5aEs1VEk0bE1KNU9kVmNMY2pudDR6M1NEY2tnditCWjNCempxOHI0SldYdlZmcWczNGlzbGUyOW44dFR4c0tUQjRydldHdkpVb1RjcmNFYWdYaWIvbDd4Zk9lYWg1SHZDKzhoZVVjUDBaL29BTmNtelV1SlhHMlozWk0rVXhDelU3OE9SNndpODZZMXJEYWVCNlR3STlYVituY3dINWNDOVQxZzlHWE84djlUenZ3bHJYeS8vWlBrQ2Z2V2liU2laTTV6VHpHT2ZGOWNRK0ZyNWdFWEFFUFB5WEoxckpFalcwM3lQb1gyNXdiWm5CbkU0MjRHbkpOVVBkQnBjRHduODNRcjkzQStLVDhEbHZQRmV3V2VGR01zOXpWdkpFZis1OE1LdGdkWEk5Vkx0ajNsZmVFNzdQcDcxbFI3czBYdkUrSDdBVmZsQWJsN052dWl0L1g3NTNQbTM5b1ArSG55WmJhUnFPSnpmdG4rOWdBNUJUMXhYalFuVkFpOTVTd05QdVd0dEVhdFZhODRmUGlhZTFPanpudk01aTh5cG1MTnRXZitFK3hsQ2prdnorakh6TUlTZlNhNVpIcC95R3ZZUW1zNzhnL0lYcXB0N1cyeXhvd0liUk03VEd1VjVhNlQ0bnJVSUUxSUhmRXhjQkQvWUczTXZCN3hraFg1WEhzTXAvZ1Y0ZXJSMjRPc1FjbGJKdFF2clFKalY1LzA1QVhzc3hGdW9HZFBBeGZEK2ZOQnpiaUE1N0ViOTV5QjRUTis0amh5VXNEbWdDLzVzMmFRSnZNbW03MWtweDhNWE9rRUZMa0x5ZVloNnBFejNwN1d0ZForbDhXVHllMEdmNVByVi9aUVZTa2I0dGZydklNZjlGKzI3NENBSmdPdDRiL3pieUEwUzVnRlk5Q0xJTzA3Nzh1ZDFjTXpSRnZxSmlYTmcvcHhzZlZPY1VxNWpOTk03ckorNzROclkxQ003V2pGUERLNzFQRWVxQW5sbnVCdzBxdm83UWRKYUk3UFZCQTJnNVlMakpmSjdSRDJBakVWQTFscHpnSE11Tk9oNFBrNGp0WlZCZnBIdHBuYlNtaFcvdHhRMDR6b1NYTCsvdFJCK2o4UG1LQTZYdzN2MGh1cG95ZjdPdFphUXZKTTg4N282WGRXNmRBRjVWMWNvaVE1czVrUHhJRTBuRHBOUjVydDQzZXNHSzZwRkQzeFJ2bDdpTU5IbzV3UTl2b25YNDV3ZGE5U2xNeVkrVXc2VEVjZmt1Qk1YOUwzQnU0TmhJVHdlTnlzNWlZYUZJVmZrNXdNKzZ6SHVkVXB6dkJQdjBEQVpzN2tPbjN0VnpMVnU5ZkxNN3ludjQyaTRuRnZvYW5IOUQzU3V6dnVoMmIxNy9QalcvWTNrUmNYc3V6bUsvUVR5Sm9ybmR3UFFxUzc0aitEMzhGRjFOSTRTWjMzamRaajgzWGtCWDZpZDJIdUEyU3JqSmtEK1cyQTdIK1Q0WHBXKzYyV09YK1FOcEdxSlBzc2pQdVorc2xycnhqeTBwTEhEM20wUzUvbWE1N1UveFFXUE9TOGVzR0NCdTVmdEJVTE84MzRzMUtlVzJyK3FsaHI0d2QyNFJzRkRwNlNuZ0RFeWgrdGVkNkJ3L1RLbUxVUmkvQTc2aHJaR2E5WmxzRVZkaDlRNjZObHAvRlB5V1paOEFJNTZWakhGZFVkdkpCLy9xRnBwNG8zV2NoaTZjN1VsYmdCK2xtcS9IQ1ptSzR1Ty8wN0EwOUk5L2dOcTVQdlhJbXZnMUZmL25lUzZiRXdqZXEvdTUvZGJ3MlBoM1hxQlVsNGNaK1krT1VhMXBQZHlRRTBuODFXcWd4QzRCc241cWQ5R095cm1OdVJuVlROTWRmQVd1RXJjTTF0WllINll4L3JhZHpYcUYzSTA1Mlg1d0RieXJEblZPaDRlYVdlTWNKQVlDdW9PSlhyZmRUQ090ZjNXS2VmSm9QZjJ4cHhJV2g5dUNIdjN5R1ZhMVhrOFpkZTJoQnFWK2JYVFhKL3JybW1hN3lyclhqdW1uS2NDSjhubVBZdDF6M1JTWDIwdHFHN3M4OVRHZ3g4dnM4THZDUWtZTDZaL3ZKTGxhQ05TeTVCMTJld1ZtcE5MR3R1WVA4dWExUjBRcjBPdURVZC9sdXRTTSs4TldQc2ZGTGVoNzNiamN6ekc3UzVRazg2VVE3ci9GZnlIR25qYituM3BRY1AzUnJldVJmbytHdlFZOUZxaXQ2RFFFUloxMGluUGg3Ni8wSitRWFE5VTUrQURjbnBWenJPK2I1ZldsR1J1UldPUDVQSHo5MUR5N3pjVGIzQ1F6Vlg3dHE2ZzVRRFh3dXhLdmdNMU9NY2JOZ09wM0tQQisrRmZkby9lNExCYlUwZXNVdCtJZSsySk9pNTVmN25JNjFSU1YrVzgybFBQdXR5dmhuOEc1ejVzeUhTU25JdEw1eEFMM3h2RmxQZGY2SEhhd2p5KzRwd1Z0Qnl0RU1mUk1QODN3R29LL0RYR3VTMjhRY0Q3UUYraEpNWmhnaHMwUGxua2ZFQnZtSnpiZHo1RGFlcndUbEx0WWZDeXg1VG5tZXMwVmMreGF2VmtaUDBKTG1xdDc4SU84eUZnejlMM2htSWZCa2NKUHBEWVNyRWwrMWhHZjdjbUJwT3VqNDdrblBvMDVuOFRQczh3V0RtbnZlRHc4YjRlaTRQOUQ5QVVveHFJSXoyNlJWUE1FRDVQYTgzbXhIUlN6dFdrR2dBVzlsWElhV1V3OUtCNTZIdkRMN1EzUDk1RUpwYVlvOWU5YnZZdUhtNjVadjRlaTFyQnAyc084ajJHRWEzeDNLUjdBeCtrNzgwOHNRWW1pUk8zOEJJY2pvdWx1a3JRNXhjOHZ6amVmQWxjYUpxSFN2cUdzUGRVamJlaE9oYTBqTUhiaVByQnNmNFk1VnhhUlYrL0c3Mmg1Z0N6WHZpSzFHdGhjN1JDNWs0cUgzcWxtUDJQOWxhUXJrbjRQUjZyTFNVRVRMK0ZmWGQwS1BZWUh1ZGJLZE80b1RWWjRjMElkY0ZRYmFWQmdwY3ZyckhqdmNvQ2k2K0F6cGdQTXdOalEzSnF3Wjludy9haXpRK0dHL2t4YTg2bVQ3NGtWZ0pxakxYdldwanlyMWN4MWV4MU52MEViL3NxTytiTG51NjE4NGQva3MrODJ2cVcrYm10cU5kYm9GRGZvNEsvN1NjTzlHQ3AxL3pmcHo5Nk1ZNG9yT1llUTg5UndLZlEvNVBuSnFjWGM2VE5ZdXN1ZTVkZmVJOEM3a20zanI2M2swWnU0MHNkdmlkL0wrdDhSbHlIZnpkZGJlUWFEeStta3diTjBkdjMyV00yZUhtdThWbWNDcC9kZi9pMU1VOVAzOTI5aS85TjE2Z1dJL0JRM05PYWpmWkY4NXBKNk8xdXd6bzhhWE9EWCszNlBIZy9hVzJSNmNSb0tzdDdOYkpBZFJwajZSNzYrM1JUODlnc2ZpL05pV0lCYTViNzZOTCt4TVBVZG4yb0EvcHRydFBnYUNTSG9EMGI4S0dBWTRUTlFnc0w1Yk4vaW1ueldjK2FleXFWdkZKclBSc0xVMXlGSG9kTDBGOWtmZnQ4WDFrZ2RhQlFmNHlIVzkraC9mTzNYdVBEZWM5c2o3UlZSM3VQdG4wbGZxRDhlUjV6KzJUUEZXSTVmclhodVlHdmNyOVlCK21yYTJ4UVc1KzlDdjBMdmhlVHRjRDM0WW5aV3BQbkFWcTVuZzZjdnA2QjlaY3g1YVhUM21HeHZnS3pOWTljQmFQbHNNNzVLeWloSE53ejYvZ1ExT0dybTByODJ0bGpsRVRrL1pzK3o4ZUhUenp2MzBuL25yM1RqVDBPbHFNZmtYZVREajVmNzgrQkd6UmVLUDZ5cERuSGMxWEc5eWw3UDNyUFV0NUpmdUxNZmM5aDNPeGNpN1dCMUsvbis5d3pVVU5LdnZhWDNXTWk3bWNzZ2NHdTAxZW93WEVXK3c5UDEvdUZRbzErZFMwMml1dWEzb1UzbldQdWF1SURmK1FlQ3ZRNXg4amNrWHVUQnFhVFVlOVhtZytIR2RXZmdMNVZkekZGVFd0UnBVbDdLMGVTWXo3R2laTVVuamxHS3VSQkt6UXI5ZWx5WGRHd3FjZStPcjczSEV5ZWkxRi9KaU9QeS9qSVhyY1VEa011TnRmUjNwVDNzSHQvTEE0VEIvQ3JOZDhSbTNyVENaN1JMSjRML0tndnZndWNaUVhaMmdwbHJZeC9wdVIvVVJYcktCZVA5cmx6WFVmandQSVFKU3I4aUZPWmUxb1pCN3ZXTnFxYXBaMjVINmpwTk1UNXJLQlZ3ekF0OUxqMzdHUDc2a0JPNys3V1hrOG54eUt6M3VwWGtrdHJvS3RxbDJMTkY5WWZvUnJKN25BRC9VZHZnTVBaNHh2SDM3UDUvYXJmMXBWUUJjMTROcXVBUHRFMklQZVIxSHNaelNsOVY5T1FxdUhjUTA5Mi9seHdlOWRsUFVTTDdLOEhPbzlZUU93T2tsWldIUnZyOUNJYVhPZDVZVXZvL2ZadGRzM1YxN1hwR2JyaUovc3JPT1ViKzlIbVlEMGg3NnJCY3BaT0hJZnE5S2E1QWpJeFJzc1I2L09OZXI0M0VPZmpMM2FuczNtZWoxWGdyNmhUd1NPbEhqL2pwYWxqdE1BZDBQNU1OTXExWVY3YjBBTlBqRFF3VzV0YjhqRFpHUXk3MXB2MGh1VHF1dngrbHJEaGJFNDJaL2psSlhoRXFnLzU5WXM2clh5V0UzVVhvRk1RSlJoeUZORE5BNSsrMFhhaWdsZGt4dkZERWRSaE9iZUc0elJ5anJtVWRxaXBiYm0yZUdSK2hkNHRyeXNqcy9VcmNEWG1iYmlLcVU0NVc0UGQ1eWxLSEpWOExqQy8zcm5uZlZJVHFsSmFSRGYwMGVwamdzbTVzV3VaUGFxRHY2M09WcFNocHJPN2FYYlZZWi9OOVBYRVZWYTVEaEZkSjJRZEw4T2twWVJjQnlXUDF6QmpmWkxXZTJCemFsSkxoWWxHTmFUQmMzS0EyVnBtKzh6RGRBaSttbHFNMm85L2ttY1FtWU0zcWd1a2FYSzZYczZEVEd5cDQ2OTYydlAxcGZ3cUpxNzJITGphTWpLblgzcmZPaC9ESzNlTkI1dGRTKytiMzVEWFZxL0diZHlIcThQUHM3VzRiYjZ2YkFPR3c3VzlBZFV6Y0lkVXI4RHNUQ2RtaSt1c3dQcEZ6U2lGdnFVcDJjdmg4UTY4QlI1SW5rUzV2Z2JNMkRISHcvbDJ6Z3N1UENHYVZzTjNkeER2d3dRdkorN0RYZk1XNFhwbDhwYVhDZG1UYXZnT1NPNnIyNGs3bWc5Vlk0MU1LL2JWelVmdXJ6L3M4ZWliK0YyOTdrZ0prNGNwVWgrNDF3ak1Ba2xPY1M3bjRGNDJaVzBad09zc0pwNEZmK000bHZVZGVrSmNnL1AwMkhSZHNieFhabjgxSE51MmVmN2NJVFZvZy9ySUFEOXh4WDJFeUxGaGpUTGNwd3htL0RmRUtySzJHK1FkL3o3VFg1K01UZHozVnBHcmRqYXY4OGZOZC92aFY5OXAvUGw5dHZoSFg5bm9mV2NWOTcyM1hmOWxrWHBON2ZFcCsvcmxSK2EzeU45WWp4L1NmOWo0WG13eG5ibnBZUDYzOVozZitkN2c0Smd4MlZlWGs0LzA1VE9OUTZpTTNzaitISkM4M1hSSW5zbTFNWUhqQWo2SWdBVUEzYUQwZUMwVzJnNHhobmVOY2VYTHVldkRkT2dPNXVBLzFoMDBKdTRlYWpoZkpYa3JlQjlzZTJZRS9uNnlYbFlzYndWdUNPQVNJQWJmdnk4Ymtuc0UzdGkzMVFSajRmUGN3OUIzUjRVdkcrQnJucWVrbmdHc2JoZm1jcURaSTFjWGc0NS9YcmNVejhOSUtTOHoyQ0p6djQxZ1ptaGxxQm54dkl4NU8rR1U2MEpKOWMyOTUrbEl4WTBQMEM3ZEJhNlQzWlNEU3E5M0IrNDE5RHZNSXQ2VFd1WTRkbE0rTk9zRnU2TUYxNUxpZFEvNW0yTXViTUZ2S0k1RDQ3UytEYnBNMTl4YlRQMGxobmRjV2x1b3lDdVlYdG9nQmc4WDAxZ2hPZ01FclM2MFhMRCt6SDMzZ3pPY0QweHF1VkIxMW94VHYwTnFzZmJPM1YvYVY1VFBSUXFQM0ZiNmdkcERZaS85UGZpRzc4Snh5UDFLZk05WjAxcm9aRzNkUE84Y3pPVnhJcUZwTkNMVHlVZ004dkNHN2JVNGVqTFdHOTlXdmp5M0c1cG5yMUR4NzhVL3JNY1AxbUFpNzBGbkgvdUpzNjZqblYrOGYxcU1qRnVlOHp1MTlNOXdSSkE2ZWdhc1dmZjU5RDBvK1BrMVpqVkhtSStTejlGdTZzT2V5ZnJ3YnVQNEhhdTNwbzd1WWU5YlI2MDlSLzlRdmZHek5hUHF1L3RWd1BWT0QyOTFkZFMvTUs4cThabXNTMnVTK2hyT1VIUDBKcXNuQTVwSlZFdm1EZGJCVFB2cHFZSytzTlA2K1dUclgzKzJIOThtcG5GNDZnNHdNdjJVN0M4dnBqRUwzUDNoU1Y3YlByRm0rbUhpcmZEWjQ5aVAvOVg3OXJpcTJaZXFvNnY5bS9FRXJEZXVrTCtQYjh1L3VzNE1tWGdPbUJQYWh5VDFlSXJLK1EvandEc3JoZ1ZkSUhudlc2anBROUEwaFR5clFXcXkva3gzUXBWaXVWR0p2M3lobHVzWVExdXFCNXYzVlA4V2ZkVFNQak9iYnIzMnd6L2NSbWZqSnF6dWMxci9OV3l2TjU1enJ1WlRvcWZaNGxmLzhIWHhIOTEvWlQzUm05WjMwbHBEYjdQZzltVzBEd3F4alBkZTExUXJLTitYR2tqZFlEU0xwUEJUSWZrT20rZWJPenJmWVhyTHZrM25mdFNmRG55SjByOUpQK0t6ZDNyc1c3N0FLWXVEdDh3QlgwaTh0RjF0eU9KZFVlOTBhWHp1bVJaR1pxdVo1eWcwMXNaaVgxU3EzaWo4K25VMkQ0Y2Uya2tzZDQxZkRMKzF5ZmVLN0cvWUMydTN3djY4aFlhMk1zbnpiUmIvU3JIUzFuNytYRHhDbit6SlhtOS9aTVAvNkRVYmVkYjZKcjZRWXoyTE9qcXNyMTVvQ0FnekFEWlg0aG9tTXZjN0RqUDlMZXFPZHVIaGJkdFh0UzMwK2hKakYzYWYwOENMWThEUzJ0bzJUTUwwcmw2eWNFOEdPRnpFMkhkSFVucXRwN1c3Y3dnOHF4ZTR4b0xVOEw2N1A2Qk1uL3VlbFUxY2g5OHppT21RbTRBbTBBNW1KWEwrdlEvSHMyeU85NWxUak5DUThXaDBHL3hJelBIR29UMkw2YkNZZGZPL2xmTHdCcjZYREk2NDBLYiswak1lM2x3bGZ2QnNwZlJlOWgzbG44LzJUbjFlS2wvSHdNOGQ0YjREczh5VjlYaFBqSWEwaGhDcFliYkIxVnkwbHA3alNjNFNKY1o2NG82NEZsMFZUclR3MEovbHVjWW04Z1lORXY5WmpiVUtXRDhNZkVtcDV4TEhOc0VjanVVdFZYbVJnc2k3MFk3Ritvb2ZaOVZyKzBtUDFVRSs3eTkvYTdSNjdZak5nc01WL1gvcDgreWNxL3Y1MXN3bisrYVh3STVCWTZ1L3BIbWFUSjExZEorZzN4ZXByU3pvUGhkNFJadHJ6cllXZ2ExYm9RcjZkWlVlY0tBVFJQSmdlajBicEk0d3UrN2lHTzF3K3JPN20vYmNPQTR6ZnY1Q2J6bGIwTjk3dkk0cyt0UTFyb3MvaS9WeHJjWm04clNubXhWcm5XdmV3amwzOElGcUlGWjZFdkU2bTE1SFF1ZTVQMTRhVTZ0UkhNUEtvTTZPbjB6aG1oT09kNlBYVzZyQnkvbEVkZDNjM1gvdG1hWDdpUVBQT2p6Wml5ZnBIb1RaV2dYbTRKdnY3dGQrWXN3bjNLdUY5djNIazY2MWpkem9yZUFlakhQZlpuTE4wdk5jL3U2d2E2VnI3TEgxdzM1Y0NzZFl3alcxTzZYZUJGTHh3bThNWW1UdVo3NDcrTVh1M1pPRVg2L1EzeWpObGxiWGV4eU5RbmNaMW5VcFYxMVRMRW0rWjYxenZBckxRUVdNVkw3T0pQYmQzN3NPbDhDMXNoQ203d2YwaEtyM0V6RnV3WjVzbTA0Y21FNUdlMHFsMy9OYWIzV3lUcE84WjNEbE9laUh5STNBd3lad1J4VDcrbkpuWFZSam9BUnFoTUgvemFEWVdWRTdnK0Z0UlM4Q3JwbVJueHYzVC9LWjMxaWV2NEVleHBGdWd6aUxWNTFkMUtiYUdlZjB1Q3VlKzByUS9HRWFHV3oreVRTN0VmRFlsSmpqVDQvN1BOZjFWK3ZoOVBsZTk0RVlDbDNjcStsOEZqeGhGTjdUNHZlVzdBRm91YUR2Yk9JcytpNU9PVWJ3aWVrbmNRN2FrNzNMNTUxTVR3UzgzOG56WXZrQTA4ZzMwbGNYK2dqQVpXUmVJekxuWFhncndyWHJhOVRFcEFibGVRcDVkaHIwUWNEZlpTQ2hHeWl0WGJUcEdZeFAyY0dwRktaWUpnZWllKzR3Y3ExMVpSL3BFKy82aVhmOXhMdCs0bDAvOGE2ZmVOZFB2T3NuM3ZVVDcvcUpkLzNFdTM3aVhUL3hycDk0MTArODZ5ZmU5UlB2K29sMy9jUzdmdUpkUC9HdW4zalhUN3pySjk3MUUrLzZpWGY5eEx0KzRsMC84YTUvRTd6cko3YnpFOXY1aWUzOHhIWitZanMvc1oyZjJNNVBiT2Zkc0ozY2c4Y0lsOVkyck5nSEx2cUtOSndzVEZvWjl5a3EvRVVoSG1TQnEwSGVFWGhXaHByV2djOVpTQzFXcFh2YU01VlYyQnh3bnhXdTV5dmxzU2lwdjF4bi81YXZpOStkKytYUDVrZmtqZFlUVjZ1clUxdXArOHIxMGwrYVRnT1pPQTJPUEpRbXFxUGw5VTBYN3dMd0NmVkxQbUVrWDh6Ny9JTG5ST0V4dXFPWVR0ckRoZVBLZWxWZDhDYk5QZktqcm5OZ09PRXR5dlMxNzFuTDZ6VzMvTE9PY3Q4anVwWnIzdnZjRDhkWFk0emNqdURQVU55My9ENHN1VStyOW1lb3RsS3A5NExQK3cvcmFlQXF1Nmk3bUVia3U2aDJMdmk1bzZTcUIxSG5mdUF0a3VvNW4vWm1MQ1ZZMFRnSnVTYnQwWmlSNG52V0lreU1GV3B6ZnlWakhXYTdhZGgwNWhQZzB6M09ScWF6UTJaTG96NGdMZnhxR3B2UTNPTytSL0tXVFhVOVpNYmJzRG1pM3ExZDVqVnU2MUNUa1AwWU5TTWN0SHVwdFh1L0IzS2R2dHp2MVAyT2t0WTZjaFZjOTdrNS9ITkgvbk1vSWZXVXMrZ1p1anVzbU9QZHFvRS9OdmN4d3Zuem90NDJ4OTlkMWVPb093czFKVDBXYi9QdFhiMG00eHZuelBCWlFYOGQ4a1RLbHlCN3FkbktTRzR1N3F1OWI1M2RTRjE4Z0FleGRBMHJyWmZmdCtrc1IzS2ZscWwzZitjKzNmUTlLeVgzcmZiN3BSb1pJakc4eWZ2V3BMYTIxaVRXY0F4QllINmRVdnlLdFVicTRGZU9selNOdEY5Vk0rWnhsT1JSd1Nwdzl3c0JweFNqSktMK3F6TUI2MFJ6dFgvbnZJclV3citRMllxRGJ0MThGL2FjTlZLTnhjV1kyT0hhNWdybk5wQWMrQW1wMXVGamZQYUxjK0w0elBLZUNmT1BKNlQyY3EvZXFFdHlObnlJVEp6SytIOU9YQ1VPVklkZnl4eXBXc04zY1FyWUY3T1ZSVEJYZ1prS1JwNitwdDdpNE1PYVZlVjRZZGZhaHFhVFJTYVc4a2psNXlJM3k2c3g5N3NSRjFFWEczbTNXVmt0WDhnYmV1UFMzb1gxajgzV2pOUmVXR2RHVWZiMHhXbjA3VG1UL0J5L2hoVmFqbkNnT3RuZit0blg4Qi9yMjlTN3A5ci9wdExmNlcvcTRTNlRGNEJmTWFtWDVwSHBMTVpKUzRuTVM3bFlQYno5T0hGZzNmdm51YXZNdnowNmNLOFo1bC9EOW8zOG5ETG9vWGU1aHpEZG85bE1jZTI3V2dxYUpHb2NoOHNoMmRlWEpBWkczZWUwMThITUJ3MTY4TlJMM2NRVUgzV3RKOGI5cnBZTHpvRkx3VE93OEttSEd0SlBIRkpUdmdXdXNZN01XT3QxOFdWL0RkbDgyMlQ5MmNPZGVjVC9naDQyUlc5alIvWjIyTGZKc3c0Wm5pRnNqdUpYRy95K1NHeWJWOVR6RXB4VWFjK2FUYytnczQrSzJZQUVCMVYrajhqN3VuZGZHd1VIVThDSXhHRlhYMC9jQWUxTmtQZlViRFdSaUNNdk9PY2kxbjRYSmkxMTRvNWdodW1ZTVo0QUY1UnhQM09lQUc3MHVrN0tjKzBBOElzYXlkTVc1Qm9uYmxBeFE0WjNrdUpLZ09jSDJINzRQb0hiU3RiaEY5OGRMOE5NUEc4TmN2cWVPZHJlSSsrc1BmODNsUlZhQ0RpcTRmMTZKM1htOXIrenp4STBTWXpYNjNvUWRqa3ZGSmxZOUszTTUvSDh1THlmenVhdmhSN0M4SzBTTjN3UHppako3MSs3ZCttNWIzd3ZGakJKUFdWUXVmN3E4SlJyMVo0MStGQy90VTZGT1ZYTnRUU0EyUmJKQjRUNUZ1UEd4TFFYU25Vd1lKM1JXRGNMM0JqODN4bWY0MG1TZy9GaDNNN0ExUlQwVW9HUGtKemZ5WEU1NWRmTHlaejA3dnRVeXhwMXlyUGlxT3RrYUFaOW1tUFB6eCtoNmFUMmVBaSs5b2g1ZzRiTmdRSTZDQjBuOXRVcDlBMTk2TzJNU00xQS9zWVpMeFpmZ010SlBaZlBIZnNOTlFlTlB1MGZ4Qlh2R3prZTd5L0VwSmFJVEt4ZTJWOFBkQzR5L2t0aVNSbXJHd1AzdzNNMk9TWVg4TGp6dDlXUHJJeFY2MlBBOEc2L3o3OG1QMndsZXBvTm4rN0d6YXlEMGYxdHRSWEZUNGtZaFh2UElQOGx1WmM4Zi9OR1dzOE1NcVEycUFhSWxKZXh0U1Y3N2JYdmtPWmFudUhqaUpnamRpL2p3TXpucDd5T21ZZUpFMGZnWFNyeU1vTnRXS1V4Vk9BdWFQNWhEbUtVYU51SXhIOTF2MGJOa01TYVdaaTBtangvQVd6SFRGbWhtVGpiMDd0VitEMTVqcW9NWi9JV1hTcUs5V0VhUjNPa2tqcWNyRVdXUDVYcWUrQTIwajRvY053d1g1dmJYQmVoWXd4dFd6OEVucVZTSEthMk9Ea09qWS9BbjZLYU1vN1dNeTBObnBNTUYrT3VIRWw5eGZLaXA3cThNUEk4S0E3Sm1aTjNpdkpJK1pvNWN6L2h2WmJGNU1oekl1djJsNkh2NlExMnZqdVE4NlQrRFJ6SW85cExmZDVKOFVBRjNLc204QnRqMUhjNUo2WHhaNjVMNERSV0g0V3pGcmxaY3ZlMGVIOThkeitzNTFWK2V5Ly9ETDlYNU1RZEFuZFB2ZUxwdXc2Y2FQbzhCWjRicWM4NTNrV1NSenJ4UUlkcWphajJDc1h4SDcwamZWbnUwbzJjeGpxZTVmVm1zZmZnTUI1akJaMUcrWjd2U211TWFzVloyOGlzMW0zbXVGb1J4K2dwTFlFYjZmejBHSTYwak8wVDE4YmlERzY0OUhzWmptWWx2cmpjOTdnKzIvaXR2dkpsVEczTm1lb3hobGpEZ1R1Y291UnJLVytnZTVtR0o5N29qZW1ubFRnM0ZldjEvWnhFdStpdC9TWDl0Q01lUTEvWnBUOUsrakdZY1dhVWN6WEx4clBmVmsvWjEwcHUrNzlESDQ3MXptdXVRNmJISm1nUjhoNDhXUis4QjllbnVldUsxOHUwNS91d3JPcnozNWM3S0p1WDFlV3kxdVFLL2x2VXQyV01kczE2Nnpkd0FhRVdUbUdtVjh5M3R1R016MTBHL0xzM3ZydkIvSHQ0VFA2TVZYL3ZXQ1hQN1R1REh4TS9POU5qMUIxc1NiMFhMcTFWNEozb1QwSk8wK2Q5MmxQT1h0VzdYdFpUZ243TWNIckVsMHRMYzdiOGJ5ay83THFXNUlsdW12OXFORFpsWHFnU3ZSNDY2OEhjYXYwMExJemNWaU93RllmRXppZjdEdjFkQ1Z4Rm4vRkhic2NpdkNjZlBzcUQrZjdrT1llb0RYVTk1VVc2UHN1WFdpbnFMdGovV2UvTHhJZkt1ZTVmeDhFNzFmV2cxN2pxZlh1WVByY1hjdmRGN0dtOWcxUDFGM0h1anJoalBPYnZqdk5zemlHalBhcmZkWjMyaFRWeHlwTXI1ZlZYdVdDMU9YYmw1MzNLWGFQNzhCRWY3UjBjelBkd0VVKzRmK2Z1VmFuSExudmQ5K0RNVmM2UGY4ODZPcFR6cUZQZVptbWZuRjNkaysvSGtlc3lmcHN5d0g3VHdwY3hpK2U0RTV3LzVNekRCUHJ3Slc2Vk1HZkxPVlBDM3dMT0NEV2R5M2xLbDJtY202TTRNanZRZC9iVnZSS1lPQTNnTzFxSHdOWi9CWjdlNERNS09nTlV0bEhpTEtyNnA1V3p0eXVjcDhBZFpBSGpidm4yNmZXQmZoZWQ0OUJ6YUV0Y0x6Mm5BN3ZlOU1xOFNwcnp3YlVtZzQ3UnFJMjc3Z3l5d0NYdncwaG5uaEh3WFBrMVdzMWN5NUxwSWVCcWZWcndIbERpNk52YmxPUUNnYTAwSnE2Qzc0aDFXQWF1aHNNRTN1UGFuSnlSNnFTQlp6Rk1BV0FjczhnZFEzNEJlNDdCM3BPMi9vYlUvWUxmazBENFhEVlBocjF6bGR3ZStYbGFyMDNmZy9yUGVJUERMbDNIVWRkU0FydmdId3ByV1luTS9TcEtuQ1BNNTczUEh4OXVPZi9Yc2lZU2Z6ZEozSUZqOXR2NkFUVXRzaDdLZUFFSi9Wbkd3YzB4QkNHN04xUS9CSHJaY2ZFODlRVlNCd3JsSkZUT1Z5VngrelZuRWJYMFcrNkIxYVkxMTkxNGczSzQ3MDNQRkdMVDQ5dk5tRys1bVlBY0p1cm1QczAxelBuRis5R1loazBkbDdCVkY0NURha2V5SDM2ZjZZMXc2YkJZVzNEcVRuN3VXbG5nRGJhUlo4MUwrMHQzMFBDOWtSSWUzcWF2emNiVEgvL3Z2Ly92SDh0Sjh2ckgvLzRSL29yVy96aE1YcGViWDJueVA3TzMvOFAvUFltaXQrWDZmN0pKZ3YvNDd6K2l5V2J5eC8vKzBiY2JtM1ppN0NaT2dNUGxZTVhReXJ1SjZ6eEVwcE1DT252NW5FNE84YUdmNEcyLzZlL2J5V2FGa2lIWmxaU3dPZG9peDhLaDJsTENaSUJIcHBOTVhHMEZVWHk2MmdUZUtDYTdpdzhJSzUxTzc0OHJUM093UmNzUnFkaldnZGZia0FqZVQrQnRtRVV1WGdPekI3NWJPTWV1dit2UGU0ZisvUEVwWC9tQVRDVVpscVVnbCs3MllhWVZQN08xRmRxdERxSHB6T0VKc295MTlEbjRtN2Nwbi9qd0o4M1lMMU0zTVRBNTE4aFZkSWk4N1Bmd3RuYllmVEZXTVdTK1MyY3poTXhMZXliWkdIdXFPOVIxTXQvZGZZRkpQZnM3bXFGcEIvN2tKMllyaXpybGMramI1RHdoazN2aTNVU1VSQW95amV6Y3RaTmpoZXBnQ3l1eEkweXdJS3ZXVlZMMUNNOWhjem9KeFdsa090bFFCV2F1MENsb1RDZkx3WloyTWFkZmVtMXdvMnBFM25NYWtveFhMZDV5eHV5WmpvOStmaUVLYlhybTZvQlVtcGwvbnoybThHWmxHblBnMHJMQTlVK09QYVJNaFJ1T1RWbjkvYVcrOXQySGxERWUwaWh4TWxqMytWdWVyeStYMzdQaVRUemZsZTdiT3JEcm9WcjY5amJ0TDlrYm0ybHpwR3BjV2ZmZ0hyNitEZHNhUkxVZkw0M1pPSEhpb0x1WVBUbU4vUHp5NzJLTTRaNWhrY3BFZThjNXJIMXYwQmpTamh3T09sUWxvTC9NMzYrVGV6d3EyQUszUHNORDVBMTJnY2dPeXErSHhCRWRXSTFGVlh4UnlmemsrTWgxR3I1TE0vVWlDOWJHRTVpcWptTGtQWjZ1R1RmQ0ovY1BzbjIyUnZtNWRmMjk3KzUzRTdPejUrOG1VMWtvb3JIWkl0ZWxqenZZZlZhWXVrSUpVWHFhM1o3RWtmK2Z2WDlyVXR2WDlnWFE3ekpmMTY0OWpXbXl3NjdhRDIwYUc5dzBDZEQ0b3BkVGx0M0JnQXpNY0RXbnpuYy9wU0hKbG1rYXl6U2RtYmtXRC8rcWZ4SnV0cVdoY2ZsZGdBM1cxMmpsRGd6YWRreXdwV1VzSEo5bFNhS1NLMVFrRjFFblZqRzJ2enZ4VkZGMGJYTXd5ajhIa0NZQnplNVRvYkxCOXd5dDlqcENZVUlnREFqckdOSC9kR2NiWmE1MW9qTGpwK1RaVE0xNFpRZ20rOWp0OUduVnR1YXNVUHAzckRPc054YzRJZCtBeWNJVk5PanY0bXF5RStna2dIb1lpMmM0TWRjaVUrUXF0TS9ua1o3elNaZzQvMktvSVdjYkpzNE02OUUyOEZZRTVlb2paNnZEVjdlWjBnd2VKMmozWXlvN05VZXJxTlg0L2FQenNnM2M3enRmYjI2dzUyd0RiOWpvNmV3Y0RGeTdSak9DTUczT1FaV3gxVHdHYnJqeFBYc1dRTGJhMXlMUEpqM2QzQWVqR3JzWHdQQ0E4MjZEV24wNWEzaXVsZ0V5QnQvN2pFOFYwV2IwQXNZNlllNHQvRHZFL1M2dUE5RTlHRS9HYytmVlljdzU5cnRIZk4xa2E0UCtHL3o3eDFOeGs3c0NaRzREWklzU1lMTXNhWldCRnZZTzgyNGNqVU9oMVZ6aGhYQVA0TjBabG5WeFprU21mQUFzaHJQZjJjNFFpVk5nVVVBTWNlYm5YMHUyOEhyWFdROTA4M2krUWpmNnVHNFQ5dHUvZit0YXNSWjFqT09QNmZjZDBvbldTOVlQWWRwWTRiUTV3M3B0RTlGY3F6T242MmdMek1DRm80SHFrVDRrVWVLc2UvWCtDcVcxT0V6Nnk4QWJFcjgrcklYSmVPZDd4cXJuMHZXR3dOV09ua1c5cERidjFta3NwQmt6eldYT2RJMUxwckJTTFA1V0tic0dCUUdEK0dlbUVlK241Ky95cTFlYTAwbE1TTHBXSVZQbm1USjUxd1Y2djc3TDNTKzVtczVIMWRDWnJnMjhYdnBkd2ttVXhxWXMzbi9VRlZORkV5S0xnQ3RweFdseU8zQWpFdFpaeHlIVTQvaGxOdFovYko4ZlYweFpjZDN0UkV2a1BnQUNxdGNTQ295TXBhUENCRUtKbzlHekVyVU12djVRQ1dxNU9Nbk5maFBaeEQzWEJ5ZUZ0Nk92L1NwelRWQkdDaGcwbjZ5SzNDQm95bHhiZlgzK3JaYzJVK1JHS3hybjNrWk5ZS1AwZEo1UFNaMUdHZ3NqeTF4MHJUS1ZVMlBPbjB2bVFpckhnSzUxV09Ga3pkdzk4dldrZG4vZklUUWV0UitQeTl1dzZrNmVIZGI3cTEvOGR6Ky9MbmU5MnViTjYvU2o1M1J3STRVb25tL01ibzNDem5PY1hBRm5HS04wWDFDRTQrNjZOSGVaQmZUNlV2RXNIaklsc2NDTnRqU1dJMmtLSG5TR1d0aDUrZFpMdjAvNGVhNmowUjRZQWFFK25qaU8vVUwzS3VRcG9IckJma1BKbXNscXVVclAvN1g3Y09selQ1a3JCU1hsMmltYTRqdFRVSDY5ckNxdjFuMVNVZjNSNlBOSS9vYkplTFlXV1Z6SWY3djAzT2wrWVB1WHhZYnlhWGdZaTBrMmNuMm9CY1BGOEFobzM5WmtZZXRpM1lXTGMwNFgrVzhDdE9qelJYVmptQXJtNjc3N3FrMjYwKzdxSTVXeVU0VmU1UG9DRlFCS1o0SGJtT0dPTTBjakkrNWF3eFdvQnp5dE9aS1cvN25Gemova212TXZ1QmNucjNlbVlyMDlQL21yWGdKNWRoeTRqZU56SzF3TVd2UjlvU0lLd2ttNlZxMEd6RVpRU2hLVHNER054NXJ2aHYrSEkxQ3lQVWxmRTlhSHhGZVladHFwS1pTQUNacENYeVdOT24yUG5pUDB0NHAxWktjaG16QzJUbDd2MmlKMkx1VjdnQzN6R0xYSkZsbk93NnZ1TCswMGhNOTRIalV5aFowd25TenM0M0pocC9Peit6Sk1IRDN3NkJwcGRBT3ZUL1BNeGl1d2lBZktrOHJ4eDU4aHFSWTJhdGkxU1RpRitqRlhpVmd3VmtPZ095VDhlSG9PZXk1TW10eUpjcjN1UHJYM1hjdHVTQ29MSDB6MFZCVmRnQVc0d3A2eitURjlyTDE4OEZ0by9BN2NXZzIvTGljZnViMkllQmk0RFEzUmMvL2M2N2lhaDNMZWVjbVpUVllOc2VKZGxHWXNMYWFtWFdlSVo4NmdFVTdXOGhSNTJ6V2pWVVRmeTFUUjE2ZHNHcEZqZDYwTlFjQWtCNFljZDliZm43cm0wN3pvOXlXbGJxN3Vuam5GRmx6MHVZc01NTWF0cGhaWVRpb1VTbWd0aUU0UXRCeUZJVmk2dWFLSkJUWGNudVhydEZab1MrdjlZZDBGdEZ0YlhsY2ZzM1l0SjRZSjNUdEZocnVTeVYzSjVLNWtjbGN5dVN1WjNKVk03a29tZHlXVHU1TEpYY25rcm1SeVZ6SzVLNW5jbFV6dVNpWjNKWk83a3NsZHllU3VaSEpYTXJrcm1keVZUTzVLSm5kMWdMdVN5VjNKNUs1a2NsY3l1Y2VxdTVMSlhjbmtybVJ5VnpLNUs1bmNsVXp1U2laL3U1S0o0UE5Wd0FYV25XTkljNlVXeThjRXJ3eDZNb21wd2Rtck56ZGh4OUdnRDB2WGFlTEFqRlIycWZ3NE51ZVlOVGkvT3dSY3ZnRXJTT04yQWx5a0dDK0lGZ0F2NlNPc2xzbzhJdU9HS1YrL1hjdVVDM0tuUjZ1eHc5UGFVU2ljQ0Fkbm1oOTEyNnZYViswaDZ6djFwdUh6WjF6VTN0VURuR3NWTGhEcGVjNDIwQnU3U0gvWW9JUVFiQTJQUmFiNmVUZnI0Y0xlZlRpUC9salJ4UXFUNW9iWGs1bWFDK2R1Y1VXSklldFZ0ZnM3bktBVjBtb3g0RUM0Vy9nRi9KeFFnT0h6VlZBVzJaYTVSMTZoVG5ONWZtZG1TaitDNjViUzJDT3I4L0RyM2VHRU9hTUxUS0trQkZLOC9oYkhOK1Y4T2M3WHNVV2ZkUzd6elh1Y0k5NTdQYkFaeXV4aDg3QnNKUmNWYkNBM1lyMDU1RExjQStPd2Fvekx5R2JnelovOFB2K2NyYy9nTW0yQ0ZzNlJ2bDl5YXA4aUYvWWYzSWZlaFhtVmNrL2JZbHo4cXFvenVaSVMwek1ZNllUR3BGWHVVZzkvM3FFOFY1MzRvMXlOQ05lZDFOZkg1ZjFUNEhtWHpURlVjSWtNcThGalJHay9lS0EzdHlnaGkxZlgzTjhRQzZTa1BQSytIbjc1OTJIaDZnYWZrK3dycjVIWC9MMlR5S0o1TnFnTkFkOFZ1K1FZNnJDV3MvVkJ6eGk2aDN1S3lpemxjMXVJNjNHWVJDUXltUVpEMVdzb25lRzJIaWNPamNHNm80MFoxb1c1b2x2REhaK0paN0dLWVdFZUppUFhGMXhCdmxlY0JpaFQ2YzF0WkFHM0ZqNGpyRVB2aUg0RzUyaWJHdXY3VEJqUGZaU3R1VW5nTm82UjVjU3c1OG9WZWtRYzJmdWVEVEhHUDFFRlExWnpGb0ZiOG1CYkRSL1Qzci9NYm9oYkVVcEYyb2E4dlZhZUU1ZmlRN3F0TENiMWtEZVh1QlViOHNibTJTeldTanoyTjlmYzRKWXhmUnNaYytTaU9ISVBHcHVsaXpPSThWNEN1dVlCcjlUZlljOVkwMXE4YXhMamRjenczQ1BTLy9rNlBYdlBTOWRjNURiV1VCZWJoZlhOT2FwTzZUeXZjb3lwd2hWVmNLSXZkOEF0YzZsWDdJVVUrOElmOXhhVmVzTFg5K01rVHVTWkdKVHBWenhYbTVzYVFrL21yRjRGNXhlY2pYbFl0eGxPeEIxMmhQb2Myek9QZXdYdGkxZit2VkJEMFhpZTRSQmF4akdMVmRaRy9ENjZ0bW5PRHJ5M3JCNmg1MERpMU0vOVBvRXBocmhVZDlJd2diZzRSUzdhMGJ5ZjRVdlJLbHowaGJiRjF0ZkordHhjb3h5allVQmRmd2xiL1o2emJzZSt2Z0ZjdGRoem1jUHZLT2VzQzZWQmNaOVlqZTdzb1o5aU5ZK0JOOXlGaS9sSFBDdkZQRTdjRjhjSnJTaWxOV3pGT1VQcjlQMFNGNS9mbTBlUmEyZlBnTVhKUXh5V3p1ZWRQYXJiTWJJdTR6RXJZV2w0N254ek5Ucit1YzZZdEJVKysxMit3SFVXbk5GNGtMbjVvN3F6Q3ZXWU1LemNrUFB6Z0t1MTlGMHh6K21YTzMxTE9XVHY1dGR0RTVRMFV6USs3TUs2Z3JQN1ZXZnQ0NlRiTG54UGNlL2t2Q2ZncjRFZW1tdkhvVTV6eHBqbU5tdGNCMzBhTFV5THZMYkFNdWVjbXpaRnJyT0YvVlVmN3JpMnhRb25mZUJOeWFxZzlCbUpXbGhwSFJkaXhlUEVUNXdFTkVqNDdBSmJ6V09wUW1abDdKQXhmZk9HU3RpeU16R3F3Zkx0YkM5RDd4dHFaUGJuSkhDQjZ3SDNFSFdjVFFnWVEvNk1WSjRueTIxU21vc3dEaS93UGViSUhkWmtySVBDZWozaGxQcGF1U3FwT0xOQnIyaUJ2RzdKR3UvSE9CbkNIQVM5WG5NL3BmZVAyRG9LRnc1aHZaRTIwN1pyZ1JwcG5LKy9NZHZyS2xndGpqbWk2N2hyOGZPbFpjeTRsdE1HdWVaV2FQUUFEMUE5QnB4cWczMzArcG52T2NmcjdnMy92ZTErSEFIdmg2NjVhUGtHM1Bic1d1bys1TmZtYjFUQzBXRDN3OWxHcmxZZWkxcmFaQXo1bFhOVXVNK2JyZ202Vy9QSVBSQ1Z6M1k4WXhFbTVseGhQMnk2N2VFdTBodnFyemV6ZFhMcnVBSHg4Wm96YkVqajdxaW9qRDAyMFZNV0p3cHhtV3hQOG9TMUNoNVF3bW52bytSbGh4S3k1anl3ZWJkajdNTDZjQkVtenJHbk4zYlFaeTIvRGpYTXlwVVlVL1daL1kxd0k3eXY5ZFlaRWd4NkU0M2pWYy9TaXpYa05waCs1WW5hK2RocUhpTXJTcEhUSDc2ZWZCYzlJMVNlWTY3K2JVNTlyMDlVemo4MTNzMlZPTnRLYXNLMzRORUpEYWRtaWx5eXVLeXo4MUhzaE54N2hZU1dUcTVxSGVNazZ3bURuZ2UyRHB6clpHaFliLzVXdW9lUTM0Z1lySjZmS1BYWDZQT2tyK2tNbDIvWG5CdVhOQmlrLzBiaU8wYUNlKyt3Ky9LT0p4SHR3bVN6eGpyTUNlcklzMG5YaW9udkhyU2dNNTlFZWt3eUxwcW94V2krbzV0YktUK3M0UVhEbEFBdnpnTDhTMVlqWmptbjZ5dG9EaFhyMlVnM2oweHJqZFowamNVWG5PR3JTMzJYSzgrUzAzcjJtdnJBZmxjVFp4Z2lkaitrdk5RcDV1WVNGbHNwSjZWblVyUU1YSzYvSnRXdzdQNFA0MEIzNlBQK2VmcHNhWjBSSmVNSlRzb3drbGZkeHpWeWtmWmFkN1JyWXZtcjVTUlJHK1pBSW83WGcxdy9nTzhCd0hyT2VSNWVXT2RxSElXOFQ4UDZsd1ZPRmVONHBzMlo3L2FYS3ZmbnYyT3N4eGJScjh1UkQ2c0llbGZ2blFzSzhZSFZzY2ZJYXU3RGp6UXlQeGNqTXNlUmE5WWh3K1NCWm94Y0F5VVpobzlmQyt0NTJRUzBFY1Y3Vk9vZ1VhOS94WFV6TFNXQzJzQ3J2Q2FPalU0K0k0OWpiZEtXWWxnV2MyZ2M4MTJheDhZa1ZPTFpOTlBBalRnR25PMXY1djRnbnlGU2Y0TnhSTGZLKzBWbDdsTFFzVktKOTdsTFN1QTJ0UDVzb0J3N0wybzZ5YjlIaHhwdjYrdmphNTdiSzNCOTNjWU1qWXhkbUF4Qi83YVFHM0ZzQksydGMyMG1SMGNLcmh2ZGxyU1g5Y1BPMTlmOE9VVXAxaHVMVzV3MU5NZkVycW45QUEzc3dXV01lM0YvclBCaVNKRHVsR2xxZ3JQTmowcTlHdEFDMzRDVHp1RG16aUJwNEpycllXS3VzT1hNQjk3Z211YytEaE1TNHphS0EvY0Fya0pDOTByVzFtUDlSK2dyZ3VhNytHNmxXalp4d0prQ2pZekVkOGthdVlOdGxmMmk3aXBVZlE5SGlaTUdMbHFCNjhqVEZXZVdpVWlZa0NSdzRmNnpXSGMyaDRiK0tjTkVRdjdSbm9ET3NydFgyVHRaWEJiOUJLWUxDcnArYTJ4ZDAwUDh5blY1UVNkZUFiK1Y2eDB5Ylp4TXQyOHFZOXE0Sm5MK1hkQWJVYTczT2phSkVuS1U5UXNpM1VtWjVyT3h4blh5c2M3YWxUblo1UmxuWWZZYnk1NGdIL1hkZ291YUtvK2JMbDJqRjJjbTZqeFN1YWRWVlIvYTk0YXhuNWhINUwxSU5ZMER1cDlTUGlCeDhPVitpVkhhRzQ2NC9oZG9VK2J6aDF0b201enYvYkg3NEFBT2VKUzlacHB6UHZxck4zcHUwYnhtWkV4eEhmQ284K3crbEoxbEZkemcrQXlmK0Y2L1JuTWRwVE9nZUZiUzMwVjZYdGxhK1FUL0hOeUt5RXlsSmppYlQ0djNzOTRHelBja1BjYVdlTjZzTC92d05mMU5yMDhRbnhkZHFVdmcwTGcvV0JBTnNkak50RzB6UEEzVFZFVWV6SmRxUWdOWHRYOEMrcnRNMTJKQjY5NHdJZlRNakFPR2VWcGpuV0dVdWU0VTc1bFY2MHRlTllPNklvL3R0Z3dkNjRjYWRwMlc2bXp2UEFZVC9JWklkcy9QN0UvK1orYjNBUDB4dE1NZFo0TkdLdWN5OUZJU3BpOWkvTVpKczA3WFpOVDZlKzZsNnBramVDOVNIQ25GZ0diN2VsQ0tLNjFKYTEvUjdlNHl6dnlQODFTdFlRMk56Y3JlQ0pIckZKdzJVVUpTeUFQQlgyWllvM2s3UDZjRjVtR0xVMk9HOWRvZVc0NVdxaTJZNVpjeGpZZGNBeWdxeVYydXlBUFY4VzBrWE5pN0VpNmxjdnhGaXJYTm1abUJWTTlBSG1uQzcrSTVaSTZwYUwrN2g3eEdlVmJwd2ZEY2hkVkVNbzZ4bkVQK2xjOEFyaUh5N0tvNEowdThML3MzdW1keVo5N3NjOE4wbjJNc1FUdklpY1Brc0NyRkdIUnNBanFZK25nQ1BraDFlNDQ0eGdkZnZsLzdLam8wd0dWMWEvdW84MUs1Ti9OeTdENS9RUnlPUTEwSmozV3Vud2p2RlRnVndOSVVjVG5aUGdFOHQ3NWVkenY5bXE5UFZNNGh1dWE5TUdsdVVTM25UZDRjUDBYcnJZN2R1TEpITVVMZU1IMGJpOTRFODVOaDF3OXJJbzZzWnNwNkVxQWhzZkJkc3UxTkRVL0ZvYm1nQThUMk03MEh2N3VkS09ZNFNobzNBSE9GRStjaDR0NXRxTVA0SzBvdXlaL0l1U3ZPVUk0MHQ3eXEvMjd5bUpiam9hRG5Vc0JEZVRhdHNYWTRHZjg5UFp5T0hlTkZIN2lWMSt3dlIzcS83QkFkNmZFS1cxbS9nZU4yUUJjS05OeVlqNXl0dExib0dxVDFMbmo1V0dRV3RJd3RjcDA1ekpLNFJtQ3ArM0psYm9lUzh5N0RWK2Z4c3FTbllOTWNzYlEzRWVwa2U1bS9wTjU3Z0xyK3FabzJ3eXZyQldSNUYrOE41SG5WU0sxUGNNZmMzakczZDh6dEhYTjd4OXplTWJkM3pPMGRjM3ZIM040eHQzZk03UjF6ZThmYzNqRzNkOHp0SFhON3g5emVNYmQzek8wZGMzdkgzTjR4dDNmTTdSMXplOGZjM2pHM3Q4TGNZcXQ1ak5yUXg4alA5OHB6c0RPZmNab2p0ZGsrd1JiM08yVCt5M0ZFOTR0Q245Z2Z5ZGhXTmcvSi9MUUJHd05uakxTZkFHY3paYnJBc1NiV0FtSTlQamlMYnVYbGx1bm8zZHduc3JZSzYzMm0vV3FSSS9PWFl2a1c5d1RPejFTeDFxMlkzdmRNOHduMHU5eEI1a05HWHhOWXBzNzBTaHN3bjBNdEl3RWRVNWEvcGNnemRxRk93TzllM09OWGNZMGFPMGRLenRONllEblMvak56blNnTDdTSzNNZTlOalJhdUQ1ZXNCcDVQSXZCSzNqUE5lbmZJdmMzNk0rUVpXajVmTFpzektmWkNLMm5mL1VuOG4zamVVY21aOWFXNHJqM05yWkhiSjJHOXY2dnFWekR1MkFSWkR1akZNeXl3Mk9zTkV1bWdZUThZVmp3OXJSTWVKc2cxVTJ5UjBudzRyd2ZBaTFRTG1DZCtqTjF4N3BIUDhwd2RUZzROMWhNNUVCR0RZSTZVTkMvcjgxWEN4MzlKNytrdnlrblY5QVFadnBlVWVmV1c1bnZLUG1WRi9iYXFYa0R5ZStXZUhGMUhVSE53djdZTXU4QzVGcEp2MkMyMTFQcEw1UFovUTg3ZmNkSXI1N1RGejJBOVkvQ0xFRGlqM0Q4MTgvUk1JNVdaWkZXK1NGVjg1TmxaK0V1cStMNks5VjVWdk9USGF3aHdTbE9CclREbFhpN0g2L0w2cTJWb3Z0Zi8zV3NaeDhqdEw5V3VDM0E1eDY3SmF1bHg1aXN4MkZhOEw4cnpQcmJYR1E3eU0vZUY0ekRmMVUyeVJqNzlUV3oyR2NXQnlock1OTWx6ZmZ5dnhsTitxbWE5L2hrbzR5cy85cXhxQ0M0VDl6Q2oxeXU4SjNPT2dCcWU0ck44cnVyMXUraUQrREREZGJZcU5mekhmUkJ6RytxRTRNVkE3a0hYQTR1c2hVK0lyNXUxVUI5UHNHczJ1cFpOMVBkbmV4THE4UzVjREc2R3Y2eGFmMXpCdzZtQ3h4VG5kb3BjODFqcUljVmV5OWF2ZWc2aTVqSEt6OGlyZXpwdDZmMnRiSjY2UGVGWHdHdTZsck5GbGpObno5TFVrSWNVZTlpRWU2LzBhN2p6OS9URGtHVnU2TnBFYlZPN0VodVR2Vi9HeC9zamRxNkp1bzdtb05nMUYyajBNSG5WRyt1M2tSRXI1UXFRbDZ3RlBsUjRUTVRZMm91YWZRYWNqc1hMcE14VC9JL2VWODlPY2IxN1RUOU1jSVhlYzN1emU4ZzB5cEY3T0VLODZzeXJZalpuZ2VYTWdqVEQwakh0NTRXenZUMk85ckFMNjFmdVMwVXNCT3N6bmVGbkZPc0EwVzlnNnhGOHgyMlMxOWJoR3Z4STREMkgySWVlcmQzb1d1WVcxNW52TE8ralpMVUFyVGZEeERtRzZjTms1QTFvL1JhLzBXZkZleGFxV0FpbXVkMWZSVll6ZllNK3k3QVdKZzN1Wld5Q3B6eDJ3VnQrNXV2T1B1djN3TDE5K1d2V2ZNaDlYZVNlMEZYejFET2ZVL0pzRjJHYStZZXMxVGdSM2N5clUvQ09HRzZWYUQyT3kwUkpzOFk4UGI5UC9HUXMrV0w4UFh5Yk43Y3hHNnJHbXFyUHMwNjJ2Z1oxU2kxTXJwc3h3dS9MNjA3b0dZN2hjNTAwWkxWMEtyd0xwVm8weGtsRVFyVmNjTWZQYWZEUkJXNGc1N1FYOFdIQXJ4YitWRFMrY3A5Zm1NUEhXQ0hYQWI0YW0wOXFOQVpFaVJJV1lWL1p3OTR5TmVoWGRvYktudmNuczlEalMwV3ZmSFYrUE91dlFIMDd1enIzSHZHY1VmUlg2Tm1lMVNDY0x5Tm1oNVBJTW85QnluRTNpcjc2MTNNTHI4VGVzRGl1aFF0aWZLSW11WTVyT0ZHK0p4a25rY2M1VmdQcXpUUklqYnJ2UW82YTVGb05EZkxXT2NzWDMxYnYyMVRwUVg3aUdURHVsMnBmNmN6WkErK1grbjZNSDU5ajc4UzhRZzJqOEcvcUUyaFNiWHYxdmJpS216aFEzNStDdzlpMW1yWElZbm10OEVVSHIyem8wWHdYYzUrcXZTMUZERlFWcnFMb1plZnhXYVdlRnYxRXBkZVdjaGNyOXNMWlBhbmh4TnlIMW1HRjNLRjcyZGZ4c283TW1jOTVqL2NDN2svekdMM0h5YXFzM1RybisyZmVTLzdvM2Z3MlJXNS9GeVZPaXR6QnV0dHh0cEZGV0wvUG0wOTh3RGlMM3ptNExRNU1XU09rR3JidTdCeUM0OW1Hek52bEVrOVB3cDNRKzUvVkxNOVZjWFVTYmhaeTRBekw0dzY0eDh6RFRiUTE2RmxKenk3a0RtV05yc3IzS0xMTUZhYjNTT2JnZENJQ09odTByckxNR2N5NUYvUENPdUx6NnpLZGpROW4wTWh5MWd3elMrK2RzN21GMTc3YTliR3ppVjJMc2ZiZFBpbnFlNGw1UTJOWHZyOHpIaHBkVzJMK3F1SFVXR0w5VUpvclZacGowWm9yTVRmWDZuQzkwdmRLZXlEblhJMHpmM3Q2Smd0c1FhWVBOSXFPRlRXc3RsK0R6UWFkcDVWcWJuSkdIMEc4bjgrcE9YNERjR0VQa3dIZi83MDVZR2UrNmhvQWg2eFd3MXlmODFTc2dWVm4wQXErZFhtZm1xNkZ3TzJUVXQwcWZrOFVmVWdWK3RuWmErTndZY2R2RjdFYm44WHZHOGNBZktNMy8wNWNpZmdONEpsY1VUT29sR00vMXVNMGNodS9wVE0weGxPRCtKNjlEbHdubFdJZ2o1dmsyTFZxR1UrWnhzTklCLzIvbUdGaDdRWC8veGZmeTdGbTRuc0dXWS93ZzdxaDA5L1FmRWlwZm1qTG5uUWNvNVh6aGVrWlVFZXU4N3RybVVuRXVWL0FOOUFQOVBxT1hjdmVSZGJrcmpGeDE1aTRhMHpjTlNidUdoTjNqWW03eHNSZFkrS3VNWEhYbUxoclROdzFKdTRhRTNlTmlidkd4RjFqNHE0eGNkZVl1R3RNM0RVbTdob1RkNDJKdThiRVhXUGlyakZ4MTVqNEl4b1RnT3VzcUkzZ0FCYVVjMjNUMC8zQThmdHlENWpsUy9SYzM0ZEpjOEh4K2pmQnNNRHYxOHdaLzIzVnIwTzhkOHBxVy9pN21ySDBvWmViZTZEa0dnNzAyaC80ZTJza3JQZGpWSVlWTytXODU3M0RQYzBWa2ZjeUdTVDA3TnlBcnhuOERyZXhSSzY1anF5NGNSblhVdDRyN28weWo3VG5HL1JrTnpTZkw1a1piYnBtLzNkUTluMmM4MVh5MjJuY1dLSEZ2T3o3R2pncDhTNW9EMG1wcDVMNnpCeTRWYSswUHRmTnhlVzZxT0o2NXV1djRoeWVQMk5qQUd0S3d1bUVWZ3lZSmM2Uloxem52T2REc0dkb2dCdDFVWGsvdnVnREFoaEFuUFJYMkxxTVIxYU9wenovcUhqdExOZDU3L2VnOGIrWHp0bHpmcE1LTTlCOGxrUGptYWhQU25IWTFXYjcvRHVlUGpHSCtuRE9XNzBQcXRqYlVmRDd1aEpUeFBnSjE5V3FuTnNBYzVWMmdlY2kxbnRldDJUNER1QW8zRHcvK00vVkMrRnI1dkZ5dnFLTVF5ckg2d3JmeDZvZXM2NTRuelR6cjNGLzF0MUpyMmtScHNiQW1ZTnZHZXNodXFTc1B1VDhZNVU5cERpUCsvZ2FQdmFWdFJCZy9zTTZPZEx2RURqdnNZbWVGR29FNEoxME8vMGRkdWxuMEhNZXZtZUdXZTF5N0xVTTFxdVo1cytoMjRGOG5BQlg1ZFpZVk5lSnc3cVRxdFpvbitLeVZOWTRZUG50bFY2dlB4Z1dObHVMQWhzcnpwNkJNMy81SW56b2NFZHJSKzYxZVNYT3RmQVpFK1RGSjE2MTlocnIvZCtTcnNvV2QrYVRNR251SWtWdW1LK2IyMjdIT2FyeGQvNlk3NnpzVTFyVlIxbXhOM1VGZnFjQ042WTNBcnpNTWFMeHZXMXE1WjZ2RFFYOEhZM3hUYzEzRDh5UGQvL2YzZTlWc1g1K1AxZlorTjZqMG5mNGVuTVRXczB0Y2h2YWg3SHlmVng1QXY4eXZVSHdZbmprK1F3NzJ6eGpqeTFDNjhjMjczTnM0TE0vcXJOTCtSQm5NSjdTYjJZWVhjQXR4bUhIV0FldU02ZjFWV2dkZG05dWplREZoVjVnQmIwcXJ2MVMyYWQ5d0RWakF1OGw5OC9zeU5wRWNQL20zRmRjd3luVHRZRDRYSjV2cmJFZUhhVWFpajVuTGJJYzFrL050YWVXdnNmNGMyS1dpRHJBSDlncVl0VlY4cmtaMW9la01xK2wzZDhoUytKWVdtajFCcjhmNG9Hb0ZmZFlIOUI4YVI4bXpTbUduSU5zOCtzcjczRktNOVNuTURHUFFmdXd3M1ZXcTc3cUtJRitVWnVBZnNtNDQ2d3hxMk4rb3NTLzZUMkM3MWJ3Ymo5em4xTGY2eThGeHk2d21uVjZqa2VXQTloSHYyN0hvVDdaWUt1NUN5MnlSZURkM0dDOEtxL2NSNWJOQ3AySHdCdlN1Z00wTEFMRytkcmp1cTBoRjNTZzFtKzVKbExjN2RnN2JCM1lPcmJZM0JUNDRPNVFZUlpzN0Vycm02cCt1SlhPTTlpclNtZFpWVDU5cGZQZWN2VEE3Yk80V25sTjVPK1Zjcng5aHVYSTl6L1Bqd3BleXFXNElscFQwN2pFK3BKN3dOdjRicVBSVTd4K2xWeVIrUVdYNmVKKzdCRk5QMS9tSTlQZldQQXB0dHBRRC9qSmdlQ1JoS1Vvejd2anJzWDJIUHVPL2c0dmhuSGdOa2c0M1UvQ3hNendUNzc3TU1Gc2phemxQVUcvRjlWdFVxN0xVbTJPSHVoa1c0b3hxbEpuc0ZqNzdZWnhEczZ3VWp6YTErNXZ4YjdOSlo5cjV5RzBEdlNaQ3l3MW55K2Y1aDlNSXhPdXVheU9xTVF2aGo1NEhDNkdiVnlQdGxCanZsYmVKNENYb0RGaGFEWHJlTUc0U0tjNHgveTdCcXdtNzd4TWZQZXdWb3JqOUxXQ2kyRzFKemh4Nmp3blc0VnB4ZnVpcEdYSCtxajBtcFJxOWd2M1JOSjVPNnVCeVB1MzJmZnhHb2lvY0ZYNHpBa3c5M2xlckg3bXFjK2xxKzFOckI4Z2Jxcmc0TTd3a0dsOFcrRWsraGw1ZzlOMWxQVTdlYTdBZE1LaFJtalRkVVhDY3N6RUR0YWoxWUQ3Z1BudnhYVkhFN3Fvb0hmSyt4bVJXNXNpcjh2Nnl4N1RWMEl0bWk4T2o2cm5WRG5PVnExWDJSdmxPY1hIejB0ajhmdmorMUJhQzNPZHhmbkhmRkRWdWxHbGpqVWVldTZtNWlkT2loT0gxdEVieHJPcFpkelV5R3B1QXZkY2ZRMDU2RHdBdk9uSCtQbFNqT0xaK2xOODdnT054MXZneGk5ZTZIcWxPZTlhYU5kd0xORXh0SnlackN2azE1MDBUSnp0NVRxZjd2bGgxaStqYTMzZ0dEYk1KL1ZtTGJ5SWthdWc5UVJ6bjZIUUlJVnJkSzZMOVFvY1FOWkRGbm91Y09ZUjZVeVFkQ1I0TEJSbjNoWlo3TGRsbXF2c3VlYmVBQ3ptWjc0Q29KVW1jSGNLbXFZTzl5VUlyR1lOV3dQUVdaT3hMcEhibUNQUFhyKzVXWDBqclFHbUUwWnJsMjQ3eDBJS0hmZXV0ZG5TTTVUcEhEblE4NE84anNVUmlMRUZqYVcyT1JnQlB3KzRYN1BBTXJjSWNEWDB2T2ZhZTVZNUxaczNYdHNycnBKRFk2WFo3OVhyWllPOC9wSFd4U0tmRGpyT3htZVkwaGl4ZTVEL2hwR3h3c21ROHc1cDNqeGt1aFdRVDlpUUYzTk90TFNHRkxob0p1ZmRjZTFkcG9VSXVqdU5MSmNxNDc1WXRmaXRmU0E0aWJUZ2FUbDVPWGJyL2Rua2hubDBjOHEwSnB6NVVIZTJUS09MbEd1alhmZGNkdjRDZENBSWFrY0VKMDRxY1AyMFpnOFQ1OGo2Ym16djlKSWFmUTZNczVzVVg4L3psRFA3UElxRk5qem9pYmdEZXNidVZQU0poekRuNUp3WkdpY0JuL200eFM2TnoweVhBc24zaU9tanp5TFBUdW52eHAzNTVPVzF1KzVhZGszOHR0NEM0bkV0VEJ1RmM4V3R4MUV2K2VEZXcrYytObnJucm8vMURtdjhYSURjb1R6ZmpWYVJOUUhNSVQ5VE5KeWVuQ2t0RmdQbFBKSmo2YllLUGJlS013WmpFN2lORmZhY3pZL3A0MTR4VDFUQ282cHEzMS9GS2Vwa3ZZbXNUeFdtdEE2aCtWNlUrbTV0UTllbm54b3JaSUdtVThJMEdnaDlmak5ZdTBtWVllMzRaeVdabGlldDE1UGhLdE43RkdlYWZPNHByT014cmVFN3pneUJoZ0xOQS9wNzVQWlhLQ0d6NG5ld2V4dW14c2IzNXZTZUpJRkxjdzlhUXpvejZNbm1tcE9BcmNLdUUyTWFVK292ekV1QzV4Z29JUVJiQ3RxbERMOTR5c1hLdGJKZ1h0cmZnVzZiQmZwWUUzOWtMQ0xYcExGWFE5QXJwK2VjMHRsTXhPOW5XbTF3TGs2aEQ5anV4OWgxMWdNZDhENmlCbEdPNmZ4NmVXem5HZ0laUHFKaVRIOTlUTXRtWDlnbDIxZkwyYUw2Y1BsaituZ28yVE43MEVEM2JCcVgzMXl0dlhHVDl1YU5hTXZzLzJlUG14L085L1VQb3YycitIZk42UG4xKy95R3RadklyU3IzTkdnY2pqck9VWnI5eXZuVFd0SitHSWNMaDhacnl3ZE42ZjNFY1J0Y0Q2cnNXU2p4eFRmZGxnM2YwUzJkSVQ1T2g0bTVEdlh4dFBRelRXY2I2STFkcEQvYzNOZXA2cjJHM0kzZHkwS09DdHBNdXJsQjd1R0o0VHJaR1VscmZwdzJ5SnRsYmtMclFIcEpmNGRIelNmZnJSSGM3c2RoK1pteDhiMzRCYm1OUldSTnZuV2ZYZzc5TW93RTB5MU02ZS8xcGpIMlI3VnZMeTJ0NFkxaTNIUEYrdFgrNWVyWi82OStwbkhZSTV1NDV5MzN2VmNTUFp2clRmNitsZlFaODM4K2o1YTc1OWZ2eTJkelkvU2NWZlllTjYzSmYvN1ZJOXEvbmwrYmVEQ3FCZEw3YjdabjFERFJHdXZ6bUlXNlpueTU3NkxsT2UvZ1FpMHZ6cWJKcGRmd3ZHWi82VFd3RnA4L3B3R3BwaWYxMGN3YXUrYSs1MjdJMjhmeDUvTHZMT1gvMWVLei9TRmFGOVl2K1RlOTM0TWowUDRCRGZVQzV6N25WRFdFL3d2MGx3QjdsKzZoZDRtWUp3OW9ORjJvNysyb1pjUzRFNEhPZStBMlRyQXAzRWNzNTAzdmNQTFJQaTdIYXIyZi9iempvN1A1YnpLbXI5MWpxOW1nNTczRUljczgxRGorN0RaemNjL1lqOXhhaks2WmplZnZQYXY5TFAxMm1QMWl5OXplY3ZaRWY3dVRPQ2x3UDZyWGFFYllrYmtrMmZ3dFB2bjdiYmZOdUNTOUJZbXh1Ny9wUEZuMEpRWWwzbWJuc1FtOFo5SzJHMFc4SXMwbG95Vk9jOTQ1eW5TeWNsNkxBZ1pzeWJ3MUoxSlBwZUJYSVh5R1JQNjM5ZDJJaEJudk1rcHhmVWdVc1JCUWo5MTBmZWh4SEpacUpwKy9yNkh3RVNwd2lXU3ZTMVZOMnFxYThjWThvUGV3UHZnaXpyZE4wT3lMTkY1VTkrSlZuTEZLMkxVVXVmN3Q4R0w4K2IrcWFKNmU2WFVIbHBsR2JZYUhrYnd5Mlo4aHA0VDF0bjF6elExdTNURC81Yi83RXpHUy9YWXo1OURsbWhQUzM3Mi9CbHB6ckFOM1U5NlBzVVJzelQ1djNiVzR2NmRGYTRmdlhOOE96dm9ZVDQxbDFCbnVhUTBlSnYxbDRDRnlVenlEUlJZMGZ4aGJaSXRWc0NYdnp2WGhDdW5PTVRLTkZVNGFaemorL1QxeVg3WThObTNGOTBtOXVwdGlEZERuK3BnZDVEYkF5Ky8wak13NUx4ZjZrbnBNRkRBcXA3bEMxZmhhdGQ5V3FZZVdjMmhWK05Objh0amkrOS94Zjk5ZnQvQWt1T2I2djJZK0Vlak9QbXIzMTc1THJ1RWo5SkJuYUFQOUVBZHU3ZGkxYUMweVBPYjQ5WDdtYXcyZVM2NHpoOXc3eWZJSXBUeUZlVnBuUE9BVXNWa1QreDVYVzhQTXVkMHdYc2ZqNWxnandYQmsxQm1QZ2IrWHZWNUJYNE5wUUpiRkhHWGRscXA4OUNvNmFyZlFhK0Y0d01weHNCV05HRzdrdmNiSnliTUNmSVdrZ1FXWVdvVThKc05wb1lSc0E2Ky96RHpRbVE3Qk05YnRJOWZYQkgxMzFIcFkzREsyaGduNEI2YWZPRjlWNWtRanZqYmxtbVNPUU1jZXJiSjZ0V1BYTUdpVjJvMFQ3YVlabk9HdDZOanRnRzdqeHVmZVRWRmlyaVBtUFpNaWprbm9UUTJqd0gyM05nU0IxZ2J6UEl6Y0ExSEIzdmwxRy9ScEk2SDk2REZ0a0xmRUxOMDdYNHJYbEs3dEtnMy83TDQwYXRpMWN3MFU2WFBEbE0vVG45cmNxN3hCYUc2c2xBdTVqVVdtNHloajB6em4rTzgrQzhPa3VjYU11emJHMWMrQlVkYW5xUTEzVWk0aHg0S0NYZzlnUHlTZG5sNTViRjZCOXJId2ZKUDZLTUl6SXU4VlZjTXVsK3J4Vk1RMjRycWpmZEc4ZndTZlBYckhZVTc1MzR2YW5PYWJrcFpGZmg1eTNMaklTN2JkZGx0NjltdU9uelJUaG1VZlNCNzloUmtxLzc3OXhGL1EvSDI0SytYd2dLOUVVNU4xSHdKdmtQdjlXODFOQUg2MkE0NWxmcGdnMTB5eFJXaXVrQ0wzUUtBdlQ4OHN2WmtpNW5GMXNzYks2cXVLSHVnTVMzSlUxRTE5bHgvK2FtbHF2bE50L2oycDBHLzh6dVp0d0gwcjhGTHB1YjU5QTMvZWFJdmNBWGljUkY2ZmhOUEhKZmNlSlNneGE3Z3pXUFZhd211UFAvOThqa1QzS3dsVDF1L3gzVVlETkpPbmhzMzMyRXJKMDQ4K1U3MjJpanIwL04yZjlEYWJvRmtMZWQ4SWREMW8vSm9wY3ZrSVhqZ2JOVTg5YlRMV3lZTFdjeU1sTFNyUXNOalI4MVNsQjlNYkdZUEl0ZGZuTVhTZjc2djQrbUYxa2Q5MXN6WFdYNE1QZDRmUG52Tis2RHB3KzduM29nWGVNak82N3poL1RHZ29pbG0vOWphQ3ZwY2V1RU1TVGg5Zy9oeDQzVWxrTlg4andHUFR2TEsvaEZxLzQyeHovTmRlbkgwaXgya29lcjVzY1NwNm44TmR0N09LMGVpQno3Mkh1MEIzNkxsTTEvVTMzd1dmR2VuM3MvT1p4cWllb3YremlnZFFQcTgySDZSNWRkcC85Ulc5NW1vclBKZG00MS9vdFVkLzQ0alhMTjJLdkZoVlRlZlBZVkZQY3JPNnZZczg0M2dscjdvVEprMm1WMmVSRFhENHBONjVYWC9KUHA5ak5GSVdDOW5acWVwZEordFNncTkxUXRjOTl6aUYrVEhUcjJLZi9UQVpBRjZ4RWVQVzQ3KzZWaTJPTE9DTEthNFZpUGthOG1MdHZvYi9NOVl3ZHB2enF6MjA2SHRaam1lSGVuUE5jZk9Bbi9KSHhwTDVmRFNGSnQ4dTBoOG1mdUlzQTBVTnRHNHJpNU9RUi9SY3N1MjF3R3YzbGRhVDRDRUhHTUUyWUJHQ2xySExlbHBXTTQwc2MwMzNFYTdiSzZRcitwb3EreFhBbVp0Zjk2TnFEaERIbDdIOW4xaC9Wbk9GclA0VDZET0REc3lWbWdtS2V0N2RsdkZ6TkI0K0RYUlQxR1EwdHRUQzVHSENNYUdaQmlkOURxOTFnK0E1YVhmYi9SMU9Hc1N2RHlhQjF6OUdycFAycG9iSnoyTEc4MGljZWVEWjhCckhzZTBmd0MraTYzcHk5ck1EOElma2VhTGkvcWFmSzdDWS9zalkrdDRRdEgwNXoyYkdlOGdMc1hhWmI2MktiODhmakczMG5uU0dKRXdldm5YTmh5VmdiVWd0dzlIMHB1dU5OMXArZTM3OXZpdmd5a2FOWDcvbWo3OTd4K1UvN1psR1h6UC9Rdi9ZamUvRk5zY25URlIwWlN2NWx0MVlHNXJoOWZwSHg0cHAvYmdJbnI0NDV6VkJxMmtjZE94ZDVFYkxyblVnNEoza0lSSXU1aHgvNUhDTk1oTzRwNkF6V2NpSkJUK1g2ZERSR28xK0JxNUgyNjZWNWRSYnFZWTdSaFpaWS9ENUFXem5rYy9yRjRqcENhajY0OHI1TnVzNXNiejMrV3U4ZFhQdjdXdHJrYkZsSHNONnRBc1RlcDNzWG9NUEo2L3JvVTVkdkV6OHVrMkF1eU4vNTE3ZFAxMjY3d0tYTXZQZEJ1aXlJK2hsTk92QXUxL1l1NmhPYTJQb2o2NlEva0RyNVhXMzA2LzUra1ExOXpwMjI5RXFhbjNaZlNmSXM2L05kZFY4eFZxUGs3SGx3TDFuT043OG5JaXM3KzlpZm1nMTUyRzZoOWt2elhHRGpJdndIWHE4OURYQXRXSmVtU1RrdXBpbm53TjdoSEZRdDEyVGUvNHVDTVFBTmR4STVoVyt3TlBhU3VodmdpNlF4V1pXa0hOenpza2J6L0cvNGh4NTN5K216NjA3Q1hWbmpWekFzQUd2TWZNN08zT2ZmVmZSaHh4bVRQMGR0a3lOelQxS01HR2Z3cVFVdGF6Q3VoR3IrN0ovTkNlWFBDbEdOQTZpT0hJUGdQUEwrQmlaenByNlBYbVBwZldQVlg1bkFWZXJpSlcxSDVmS24xOWRQeXgvWmxnZnZ2aXVUWERucGRLOXovZG5JOFpteGY3bXAvT1BTMmRCYy81cW1WUGtIa0RYRmx2T2pNWnJGbHVNbGFnbndPZlY2Kzk5dDYrVy84bDVwazYwZ0hHRVZoSDBsc0N2TStGejRkTTl1SzF5UDJqZU9DNXExVTFlVkhQSHlsNnlWMktYTHVHQ1BSUmppOHo5RW43dldXMHd6aW1rYXdIUldDWS9vK0phWlhWQjB0UUM1WDNDNW93L21PN1JFdUxudFBITDA2V1k0VFIvUFkrTTc3OWFqOHZBTW8vUHNINzhiU2l0cWVkQmxiWGlKL1Q4ZjB2RzR2dmthMWgxbng0bUw2MTU1WHk3VkJQakw4aTNXZSs2UC9DOTRmTHF2SzdqVEduZE5yWk1MYURQUEhFSVlqMVp1WC9BZUZPSnMrTDZrSE9zR1AvWWpKWFdvREY0b2tEK3h2Ynd0bXVLR1lpejRUZ3hXY3ZzdEpaVW5iY01ScU84Ui93MzE1Mjkybjc3czFiZ2FiRDYwcWtWZUJrOTB2eXZRUXRxMHRWeitsMzUzUHFmMEl2anM2Z3JkUzdackVqVzBST3pMY0JLODE1eWorbVhaZWNhbTRVOExGVHJHdmhNcHJPNndxTTkwOHpRNDVXdlF3K0Z6VDZzQmtIdThLamtTVjNaOS9FTVgyODIxaFZ6emszZ05xUzhyUDM4WmZrUy9FYStGNmVQRmJVMEZiMndidVpSeWZ5YWtONndNV0h4N2NvNjc1WEcyWkhiWUhFOGxlcXQ4M0ZUeE9oWThmbkpjWnhFaWJNRlBGZmUwNkJ4ZDFBNFMxSmo0N3NiSXI0djVHZkVQWmIrOTQ2bDBNT1p4OFIzaHlTY1haZFBPUEpuMEpxKzA5OTFyVDdOanlUTW0zTkVYcGVlNjh6VG5jMC9sT2RsQW1NclBMWnp6MzF6SzNBb3ZqdmdmbTFEMG5QZys3YUZPVGwvcmVvZVFvQUJWcXN6VGptZWJpZU9lbzY4TnVjYnoxc2ZlazkrK3NzN2pNQ1R6aHB2NE41TjUxOHc1MURXZk9mOHl1WmNGWWQ4bWZmNDhScU5Fbk1kZ0I0RjJlSEZTemwzMmNxOFZyNHhEQ2s5dDJ1MXNNNzBhbkl2ZlpqTkNwK1ZKTVA1TVB3Tm05bVc1OWE4amluV0tMN2JuOUg2NlhuMG1OaTBmbklQU1M4Um4vL1kvRGw2WEl4Wi9yQjRIc0dmaXpVTys3ZVZ5dk8xcC80azFNazNOSXJaOXl6WU5UK1BIdityKy9TNHFuYS9wRjVzbXE4RlBqdmZZSDFJdW0xeXhQb2hqaXlGT1J0Z1Z1RnNoK3VDOWNLdWR6SEtlMXVMYnVmd3Zkc3k1Vm9RK29PUjNrd1JyYzNZdi9QclUrOFhuOVN4c2EvM1NWaC9XWGM3UnMxUERpdS9KczVOV0F0NzVBSk82ZzlmZC91RHRVTnIzMEo5WEt6alVxV1kvKzR6MkRYT3E2Mkw5N05QNFVOZW5LMWtIQzdoMFZVRDdXRHBtc3Z6OUlXemhuakZmaSs3OTA5YXM5dUtwRGw0T1BuVjJVKzZvMWkrdGwzZ0RtZnl2RlNwUDBDZmdSWEhZUnJMNnl1N3B1ZlJYQ0VPWnZwT3JFODlKMXRlSjYvWkdXWjNrV3ZPa2RkZGQ2MG94WFZuTC9LM0RQc2xyVHQxeitvL2VuK1B4Znh6VGwranNnYmx6NEFhWm1RNU1iS2M5TXdhWDNEY3p1cmRjMG15TTNsMThibDIrcnZJczJmb0NnMk9NZGVNQXo0RFgrZVpWczFpU1BCQzlzbmh2Ym5PQzh4SUhJNjFIOUw0VzZxSm9wcjdudFUrRmZ6NFYxeDNVcDl6cy8yUjhZcmNmZ3E5dW5wM010Q2JXNVNReGF0cjdubmVvL0tzNHFJdkhzdVBjaDZCcW85cTlSNjA0TWxkUFl0UnhsVThUaklPWDZ1Z1hYU1VkRmMwMEk3TnZOeE8vQUtGbDJQaXhMSVdOM0pyKzZnenozelBzelVDbk44QjE3bHpIcUNQTnpVc2p1VVJ6NjNDWEdnZ252bHY1QUcyZStsNy9XVVB0SWJJTEpCbW9hRFI1L1hwYTJEdXdyUVQyaE5VZHdqek1PSjZSS09ITDZ6WE55dWNEQlJuRVdkcUJiNyt4UDRjNldTTEpFM1lnUDE1aC9JK3V6Sk9wZHN5WEtiSDFNLzJFenpYem92cXJLMENUaGx5a29yUFd5dnM1Uy9Fa2FqNzJGeFo1NExHa1RXK2VoMk0yZnVaN3IzSTQ5bWV6WjQ3VHI1UHNOWGNJdWlWeFhHb1BuOFRHQThSNjcvcStUOEpUUWpGZUpYN0VicURMOXFqVmVvK3VJYmZhamhEamMyTjFIM0oxT1prbFhwNXQraDdaSnB0bFhNS3A4akJZNzNqdWtIOHRKSHB3UEdjZ21seEsvTllxczBJMzg4R1FUTWJzQnM5TDlQbTJqQ3RqK0h4eDVSeE9pOTZOZkpyaytQVE5YNW1QUDQrWWIyUkJHN1U5d0dYeldhQmZIOFgvMDFveDFyTnRRS2ZOOWVFQjk2UmRPWjVMMnVtN3dWY292Ui9EdWVYNnh4cVBBOTZ1dnFadGJtV3lTUndhY3djcnVqNkNkTmM0NUJqczhDM0dWdE9FcldNWGFTdWdhQ2lzY08vcTIrRlNYTlRuZk1wN2dYa3RwTCtCZE54aUFwNXZkQStJa2M1SDFUdzFMT2psckhFK29IMVZWeEV3c1RaK2pyby9XMXhaNzdPT0NxZFB2SHJOcUU1STJndTNHcE5Yb3NiRS9lbnh1c3F6aU9XbnpIaTl3WW5OQmR6R3BuZm9PN013b1NlMDgyVTRaTFJDbW0xT0d4eDNrNmVIMjhpNXB2SWRWT2NPZUFjYVYyOGNEWTlsK0hKZXE4SHBrc3hlOWc4TEZ1Snl2bkp1RWFIMkU4YzBFaDZTMHk2VHRQSTFiYUIrMzNITVVqTm54eXo5bk8yQmk1YzEyb3l6VTcrck5IQ1lmcTZPZDVraXBqT05lTlZsNitCNnBpc2U5NzgzeTV2ZmovSGV2bjdlRFoxRmlOOGQzLzEybnZOUDJNUzBYTWFOR29jNEI5Z2x4eERIZlpPbnJmWHV4QTdlaFhyajNKdmlNSzVETG9qa1FsY2g2dXZUUmw3RHJxOFpvcDBSeHN6RHMwS05KU3Q0WTd4WmZNWXlqZzJENU9SNjBOdEkvU3c2VDJ4NnkvY1F3RjQxL0FaWVIxbXlsbGR6empmak1QaHM5NkFXTU5jNDhhSllhK3JZMEZGZk52N25nMnhqMzl1SHZldDVpd3E4L0M3aU4xczcxOW1nNi9yTzJSNXpvYTh2YXJpSDY3SFYwc3hzWWU4dWFRRnRpRnZrbmRnTDMvdVhFL0xtTDVKR05uZTFCaUxaeTltVjVEck1zK3JUTytrYXhMamRjeDRPU1BTLy9rNlBmdHNsTmRxNURiV3lPc2Z1MlpobjJUMWR1K3JZOXk5YnYyaXVyWC9nbHlrWGVVbnBOSlh6WExvQTBHTDRUbmZJVGV2ZFdzcnp0a2d1ZDc2dytRVjR1VDRWTE5taFQrc0QwRmZsZmp1WU0zbmQ4V2FvN3d1ekhUdGdST1g1YXJ3dmRBN0RSTm5odXYyWEVHWFJaM3pvYVp6dUJHNmVSZDlpb3JhWTUvVkhpN3l5RjRmLzEyZVJQL0Mrc2RjbUVycnM3M2ErUXZnZ0Irek5TZDY5d3RueStvVUovYjF5V1NVTktlOWxuRVVYcHIrWXM1aXdDampiYTlDUGFibjdUUFd1MHpUd3VPZkRYNm9aaEt4ZW9Gcm1XUTlPN0UrNTFpL29EZkJkWUFpNE50RU1XaDZnRDdDSHZyOVFqL2hsajY5OUpySGNCOHlyUjdtWDkreGEzaks2Z0tjRkR5RDZiWGZSSmNZV1E3VDdLcmVlMmdqOTBDNGgyN0JWNUpwMks1Mi9qVFRCK0s2WUVhTUZvQXpXaW5FQmVsWjM5UVRUM3d1NkpaWDE1MUVLNXlRWTJCS1hsQ1N6aUI5bGtVdE5NRHJKYjVMMW4rRHhpQm9GTFdkaCtBS2pjWFgvTDI1dDY0MHErTWV1c0tMbUhuNHRtcHJyRGYzU2pVUFd6UGtEZmJRZ09zcFBmenQvcDFmNHAzSjFoR0tBL2NnMWxBMlM2UXg4NVphckdIaXBKSGJ1TklmMHE3aHVhbEpzWXQ1aE9YK0dTS1dFWWoxdVMra2FuN3cxL2xDUnU0VnoxdkVkNnVkemRpbGUwVGorUUl3Nnd1akZnbU81b2lmY1F0bnE2SUZpSFNUNW1sMTV0c0c3eGNhMStYbjFsVytIOHpyODBvUHZ0Y0lOSTh2eEZHbW5VYnpRY0I3VmRBekJJK3FuZ2VmZmVQcnZjYTdmYlh6aWZCSXpQYUo3SDBWczloM0k5OFlNNG9ENXZ0VWlwbWk2eElyMUhpOWtmRWFlZjA5YUdTV3pqK2g1d2NlTFpFMUxuM3RFTHl0blQvdlpYSzV0aFIrSXgvSERzWFpuOUpjNlRQekpPYUxhVEN0QkdjK3VLakgvOUc1TG5TUWgweUxYT3BQRi9RZHVaNzJCNSt0MkZ0WDA5NVhQc05LdGZiVjE0NmF0cjdpNXluVW1CYzE5RlhXbDRRUFZYN2VrZ2NsNjRNMnQyaFVXd2R1Zy9SYXhqSnlhekdlMXFCSDVydjJHbUlWK016WkgvYUZWWjRWclNlUlordklIUmIwem05VFkxN3lOZVRydVBqM0hBUEEvYjdZV1ZNUEU2SkY5UHdFZnFQUXRUUFd2c3MwK1NYZHpleWNsYjNaa0dmV2ZQZHdvYjc4VU1mOW96MmxxRFdycGpFYldzNFdXV1NMYWpTUGFaQ2IzSHZUSURpaDUwMDBvTGtLT3ZFU0V2Mk9NTTExWjNPOVpPQ3VyckhlV0lDR0E5ZDZEdFA5Wkd5aXB6QTFrc0N6YVIwQXorSnR4R2JZVWsyNXcwbGZZTVJ6bmRYSFN4N1ZtUTR1WFJ0TDVKcnJ5SW9iUDFLakJyN3Z3dnZXS3VxeElucE84djRGSHNGOWpqL21zbC9qVmNUM3VXa1ROT1VhRUNubzRHVHptY0I5cnd1bHh0dXY0ck9zTXUrc2xETXJ6ZWFxeEh1MTNoMWN4eVYvY1BoZGYvMzUzZ0ZjcWZwZU5kbnI1WDVTNENMaTE4a01nMjVjSElmNitKM1BWYTcveS95Q1A0NWhOcUc1dHVSTGxJYWlUNnMzWnJSbS9jdzVRZXZoRDgvZjkzWEVBQVBIalArOWF4T20yMnNLYjRlRzVGOE4za2ZkVHJTTDNNTTgwd0VmTVMzVWo2OFg5R3hJdUxCM1hJYzhqbHJHRkZ2TldaQWFIK3NScWZiaExIT082OGJsbWNBVjg3Q0JPOXlGbllIc0pjTjhTZk82ODVzUFdINjdoa2VORlU2Yk1iS2FlL0JyU3hvN1dwL0lmRDJPalFOL01WR2JZYjIyajFnY0JsM2ozdFI0eXZSZU83UU9HY2o5MDFLUFVxN0ZLV0ljY1A3OHpIdlRKcjV1MXVqYTVmVXN6RlhaR201c2NYMG96bmJvOGZKZUx2ZitFbHdZbFRPM1lqeWk2NnhOTnNCdnF2WU1hYzV1WXpmTHhZUlh5VmI0MEFiYzk2M29QUTA1dU53dktPTTV3Ry9yTFd3U1dzMWo0SUZIb05ELzVmODJqRkVLSERsNnpxd1pGNC9HZ3pobXY4dlpYS3kvbGV2b3pJdnRXUEZlQ2J4dUFjT0pMSktnaE42cnhrekNRTDJyVy9JYzVHSnZ1QkkyaU1iTnl6WG14ODhkV2JCbmlubFM0dFFsUHN0YXpFUjg3Mlh5cHNOWnR1YTRyS1lhZnFRTDcrVTRPdTc5L2pobCtLTW1uSDFkQlcvbnI4Q3NRcitLeGhxcjNQdnBySGNjeERZMlU4aDVib3pUUWZkcXIyWHNJcDNXR0FjUzBoenBKQWRWd3F4NXhoNTNpT1NmemVxQXlESi9NODBKUkVLRis2ZU1EZnpqT2VIbnVFTGRGcHZqVjlBMXUwN1hTcWx2LzFtTWlycnZYVGIzcGZ0SVVSTlhEY2R3amVaVVZVMmpHK2tQOEhORFJjL2tqR2NSTy9POGs1a3dmUWJXSWZaMUp6dVhhQjBvOUVERDFQZy9EQ3U1VjhZRDlscUYyZFNhYytmVzNjNXc5MnNFYzVVNFBJbUpQNmJHanRieUQ4dGdCSGpndEx1MTk5WHZLK0Rjb1NjeDNrU1pOM2d0Q1Z4bmpUb3YzL2pNdEN3bjJpSEdpN3NxVHFwaDVJdysxaGxtL1BSTVFoNTRDa01NZkYvSGl6emFKdDJPczBlTSswcnJDS0dIdmNjNnpSdWRUUWordTJOcERyR2YrQ09qemV2MURlUDVnZGZVc1dzMWEwcGFhMnllejN2bjBNK2d1Y0dDUG1zRkhIQUZQWjd6dXVEZ0MrVU9mMlp4R1B5RUhzN2VzOXpUdEZuRGxpSVc3T1MrS25HN2lqcDVpdDlEcitNd1YzNzlaM21mcmNmSmtPY0tCVDZPMERUTHVMMzhkNzFiYjNuZEZ1ck5GR1pETGVNWWdiYTJXVTJIa25HQU5PVFc5c0RkSGpXWVAyNEMvTE00Y0Jza1hQUnhwRGZUUUhkU2o5WkpOSGE5cm1tK3BpUHcydUNlR3h3emRZWlRDcThSdlN0Mk5yUHJESFNuVVVWM3Mwb3U4Um5zOGJWYVRiZlZ6Qk8raUdTTG50VFg1blhYV3cwL2ZuMHVrM2tycVQvRDkvWERUK3hDbjNvdTlYaTJrVnViQ3Z5RnlNVXpyUjFGUFlPQ1B4VHprQ1NJNDZFRjdrUEdSWFBQSytCeXZMRlpwampmcXVoejhqbEVZd2RuaEd1RDN5RHJzNnJ2amFwK2R0ZjZzMVdiTTE2RGUxWG9UVjZ0N1hQRnZyN1JmZzVCM3drcFlZVFBlUUppdDZrelhKQ01JOHoxSHlMcmV6WVg2TFZ5L2I5UVY4eTlBVHVpUWMwOFlMWDk5b3A3c3c4VGg4MjVSclVhVGpaYlhJKzJQVGM3WXhrZWQ3QzhRUTNBWnlnWDcrYzVQZUJEak9mY2F6MlBId255aHJNQVlncjNpcjdZNzZsU0x4YjdpU3A1eG1lMWxLdjd0VmVydTN6UDJEc1ZmTmdyNm4rZFByT2JmNzZ5OS8wWjNHZkdOWVd6SUk1ZlptUDl4L2I1Y1RVVnZNeXNSMG5QblZsZ0VSMk5JdkJNaGY3UlpIbmJzMVcxUDFDeEw1QjVVbGhmV251TmtHZldrTmRuZm92ZzB3YzVxWmlQWm4xZndJS084bnNNYzVJcDB6M0JscFAzRWVsZVNVeU45ZitNUGU3TXBmNVZZOHR3SEJtUEtkZVk1UGc5M3cxVjlZUW1JaWFIT3RuNit2aXYwS1M1U2hNamNaS3YvUHlvUXF6NFF4eWNqM0VuMStzR2dqYVY3dzFyWVRLK0pyYThTdStYNWxZMkNldk9PbUljV1IxNTlnb3RwTDZzWmFhK0hxK2laS3hVSXd1ZG9Od3YwNmhoM2lmMlIweExVSnFSYWVFQ05JcjJXRCtzL1BxYzdoMDk4enhYeWlzVXp0T3J1Y25PbHVhOXZ1N01yOVpzYXVlZmNSYkwzekYyMkNLek4xZ3pxQmF5MlJxSjFEVmQ0akRwTHdNUGtjeXpXWGdQVzAyaEc1N3ozanJjbndTMC94QUpFOWIvK2xKT3FrV09ZZDFSMUZFOXUzYnRzTjZ2MGZvclc3ZnQ1aDY1RFh0STZ4ditieHdiL3h0NUJLNVZ2YVptUEZPVmVjTW45SnhMc0dTVnNHWGtEYzRic29WNXZEaUQ4cjNLOWlEb3YxNy9qS3ZwK3pwYVlEVS9zVTlxSkxMaUhlZnV6M0NkK3hqcFRxUFh5cDhwNkN6QU9ZY0lUa3kxY3pIRHNYRU1ScWRQSXVhenpUWDJSUjRGMzgxaVlLS0FoLy9VVElTdnVldjNCTVR6d3A0QURtN0VkV1hHK2V3cWl6RjcrTE42YjZUUGNva0UvQWZBRDBsb29FU2RPY3hBcGIwNEdOYTRidkxVc0lkZmV1L3lOWDI5cjFIK0dhZHgyUmUrMDZ6L21PV0lvZFZjQjI2L1FxOXVtRWFzM3cvNVhNajltek5QWWg2M3Z5NzJWczViOHJYL2VHdGVjRi96M1FPNVNnK3lQb3d4MTBTVCtMWUN6N0dBbWNvQ2NvY2F0b1FHSVQzZmFPNXZyOVEweGJoVzZjaVkrVzUveWJRQXNyZ0FQQm1tTWZqd2ZPdm5GSDFScmF1Y1h6Sk9YUndtcEpSdlZYMDJZVHhodmJiM1BYdkZPRm5pdXpMZEs4QTh3YjdndVp6dzFCUSs3NkYxMkwzQlBnVS9pQ3pIWlBwNG9DMEVIaEowamZpakhKTUUrUUN2bFNQZFhJaytscCtVelFVRlhuK3c3YmJidkJaa0dDeGNCMDAranVVRERCU2ZQWUwyd1JTTjZGNjNOOWh5anJmRXc1eGdjYTdzTGFBRWVUYkJUUDlWekNMcnd2Y1I1ajRlNDBmaE9zUDlnc2RiNHFqNTB6SzlLQkl4N0JyTW1NSkZQKzludTAyYTZ4L3Buc1IxUi9aYzEzRDlzZndjcitLblVITDk3UG5SOVFTYzFUbmdHTG1tRStQWG1DbDQwNm5taEpCYkNBLzJiTDUxTFBEdU9VYndDekVqaVlvKzJLVll5elhBenZKVDJBeHV2RDNKbzBCZnZwS1BIbmhiWnQ3NEsxcnZ5VE5HNW12QU1BcVE3NEdlVHJPR0Z3T2hJZlBWODZwOEQzOW1idHVPNHpDcDhiejFYZTFIN3pITUxOaTY0L3V2aXQrWFZZdmZSaEJ6Vm5nQjUrdjZSTDhMOFBqSUM3ZlY1NUlxZk8vQzNweC9adDJOeGpLV2xsNExjR05rN2VKVTZodjhWdmNBRi93WVA4TkhGTmRhYlJlNURhM244dnZ2RHJaZmlvVml0WkxRVXYvRTJzcnF5ZXpmL1B4TW5aL0V1aTNFdWtwcjY3REN5UmkwSTMzOVVBTmVpL0FFNXZsRTcrdm51V3hlOFBTWis1VHA3NjFPT1RPNVYwckczd1VlVENWZlN0R0xaM2hmVGNJTlR3TEwxTVZhN2JiRlRBaHdOVnNzL0Y3VTcrR1ZmcWRWTmZadTRwTlpjZDcvV1N4RlZYeWhHb2ZsTTNQanozaGN3aG4zbVRVdmFWb1ZOZHFqbzhEOTlKanVBVC9qbTVxUzU4ZnBiMlE5WTVvYnN6WC85ZWV5aGo5ekhwdkRuVFNUemVzT2taZWR6clZIakI5WUtSNTRMeE1sZjRUUHoxU3E0aU5XeW5oYWNUNE5GRit2aW8zNEQ4SlRCSmFaWWhmbUZ0ZlVXdDI4Qm1UblRyaHdDT045T0RyeTdFYlhHcTVRSWpSeVdXK0RZLzJWdkZiZjE1cjdTZUEyWnJqanpBVW5TNjdob04rZjQ2TzI2dmRkTVErc2dyMjZCbk4xd2tXUk5KZVY4TXE0UHNoMHJCUm1SU2U4NEpkVS9YNlJiV1E1QytSMW4yL1FsOXNBUjRqWEVMZnA5WEROTHEvZjlyMWhYSkVuSkhTcGprUEwxUHlQdWNnMGptWmNwTjRpd3hlVjZZWGttdWRDR3hwMElwMEd4N0xPYzEyc0p1d2JkcjQxU0pSK3pEMisrTHdWZXdyL0R1NUlWYnl4T3BhemVtNEh2L3YxQ3o2N1F1Nm1pUEhiOFBuSDdid0ZLcHhCbi9aVHRZWWtzc3hWbVQvKysvV1l2WStlWGNkdW03U0YvMWFHVjVWOHBVRjNuT25Zdzl5ZjYwK2FuSWU3THVucDZvRUxQbHJndWQ0REhTbDdTOCtkN0R0cC9WbmdNeGdwMXFQVWQydkhybVhPb0c5MHNiZW15Q0g0Z0xNOHRCek5kOG42aExzTVduOThUZ3o1SCt4SmtlK0Exa1F6VmNMWjhHdVIvSWk0dmp2MGhPZklNd2o0aE9zUGs4QUR2dTR1QkIySHNsNU0xVHF2QXQ3cy9MckpmS0x5bnAra29XVzF6K0ROSHI0a3hnQy85UFU2emdqdlc4TGFjeGhXbGZkRVlDWndSTjVRWXozZWpGL1A1ajB1MGk2ZjFjWHpDZVh6aFcyM3pUaWtKM2lYZkRhbE8xckUreWF3enhKLyt5WDRTdFhlMnhsY3hWQjY3bUY5R1B2SmdSUjdzMTJKTXdMMU12MnpxcDY3NkZHdHU1MStUZkJ0ZVI5NUk5VXcyMjY3dGdQK2htczJtRWNDUFRNVk1RdlY4VndybkF6SjI5TjFhMjNrTnViSWsrdnI3RG9Yd011cTkxZENINGZWa3liSCs2djFGcS9DMmxmS1AwVys0RFRBZi9UYSt5RGVMNjhodmI5RWJpMEdMSUpIWTk0Z3k5VkZuYTFZNjRzekJ2cHlZLzM3QkNWbVNtdDBIcXZBaHhqcmpmVWIxT25kM0d0NCtqWHhDZXFISysvVksvQkFwUmpMTlkyeXZaWHhuK0ZlTFFXM1hGVnpYbmpBZnRGK0VUbnQ1M2pXRjNxd0ovdUk4LzFzQlIrZHozRHpLdlpGciszM0srZk9mN1FmOUhmd1pheG1IU2RPZXVYNTlSTjBDQ1FkTWx3Zkx1bVp4WFYzeEg0Q25uS1lOTmY4ZGRYbUQ2MnZpU2ZxZmQ1elBKUE1hNlBRd3hYK0dEekg1YjZYekQ4Qi9rNXhCaVRpVTQ0aFkxNVJYOE1QWVY3U1Y4VVdFOTRyNFVKSlcrU3RxTzdFWVRKTWFSM3dSWEZSUTE2c1hibDJ4L1M5VXI4cmkrRU0veEx2bU1jQXJkdXkrQmtyenl2WU9wQjBwN0wrbk9UZEtzVmJtSVUyU09EQi92bWk1enpjL2ZpYTUxRERTVGEvdlhJZE9Wc3hCMFRnRTJEL0J0NWtKNHJEcENIdzhCa1dVTUpGUEt2T3FISnZYYWI3Zy9YdmxlNnpLcDZzd2xtd29ibSt3bXUyeUhJZXlsOEhPZTUvYU4vRlNSRGpPdDRhLzJhaUJCRy9QanpLdllodUorSjkrZk02T01ocWtqQTFwc2pycnhCNFNySDF6WEZLZ3BlNWxYeFRRWlBiNTNWdHBKTTVPd2VaMXo1Z2t0eE1UMjVkcXBXdkg5YTREbnRoK2pZU2VJbnNIakdmSkhjNER4UG5DSndGbnNlRjllRXViQmwxWExkL2M2MmdaNnpiK2IrRFZqZlRrZUN6OEQzV2N5NDEvVHpRcm03ZG9EZFVTWC82VDY0MXRPS2Fuc2RiNjlJTjZYWFMvVnAvNFJ3UE9Gc1drV3VtcUdQSGdidWZSQWtCTDMzZ2k2Wml2WmdwYUZYWFh4aCtpT2wwcnNJcDUreEFQM0V2OWJTWm55aWN0U1phWWYzQTlPRVdMd3dMWVlxNEdaVnlFc2VKQTdraS96M1RUS2UvTU1jempIRjdQdUU2dEtuc1lTUG1YbVZ6TFRWOWh6TzlKWEZQZVI4SEorTkNidEh0U05jL2hibDYxZys5ZVkvLzJ2TU44cUtDUHZvVThpYlowMVRpbUlZTFovMVZmVDVzT1RwUzlOMDc3eEVDZStjRmVZamdRdThCWnF1TW04RHkzd3piMlZQa2V5bG93RXNjUDFRTGRhVmFZc1B5aUMrNm43eld1cmFHa2pWMitONm1jVjZzZVZIN0M5OEV3WjFkUlowK3daWnFMeEJ5bnM5am9lNWFhditwV21wNzN4c3VyMXlqQS9wZVdVOEJkRkJhKzBsWWQ0UitHZE1XV3RBWWIwRGZzTGNRL3NiTmRlVFdTRmhiSDd6WHRlS3paRHE5OHN3czYxbEJyZFNlUkhxOHc5YjRxMnFsVldRZHlMVzFaZUFOMTVrR2ZhZS94SFc2MzRxdmsvQzBjTVovUlkxOCsxcmtRS0xFV1plL1RtMWQ5bWl1UWUrVm9nK1VTbDlMM2V2ODgzcUJnZHZZUjk2d2FoNXBDNHhxVVNNdzg3K21lUUR4SWVjbjI3RGphSFk5bTlzQUpyaU1xKzdyTWNGdWV3TGVnaVg5aEd2ek1xYTF3bjdmeVp5WDV3UE1FNXFmTXdYdERHUTVpZTg1YTRXNFZRM2pXUFY4NHB3bjVtTjlaUTlNV1IvT1lQNGpwdENxenVJcHY3WUlhbFNVbURYYzRiMC9vYnUySURGMjk1Tm5OdCtXY0pKczN2TTgyazhRemNOMXJodWJHczlqcmZtak53VmZlSlkzNXhpdlJIQ29GSC8zMnZmc0JXS2FrcG5tSkk5dDNFdCt6ekhZRUsrUFFodU8vVjJtU3czeldlRUQ5VFZ4VzkxM3VSeTNtM2tvNzluNWw4WHJDbmpiSy9yU29QVTl2cmJPZ1AwNFpwK1JlVTlsT3NLeVRqcmorZkQ5Mjk5aDF6bFc0VGw5UVU1L1ZQUmUzeFRXbEdKdXhXT1A0dWRuKzFEeDliVlZXTytyNXFxYmJzZlpocnFqM1g0UFZPRWNhMndHVW41R016K3YvOVF6V25mMlZYWEVTdldOMmh0UzlCK1ErOHRabkRpQ0RubkdxK1ZZWUtoZGE3c0lPTGNNbXlqZXczUWpBUHUrUmk3S3VMaHNEa0gzZEp2eC9uTTlUbHVheDVlY2pjRGxXZ3YrTzdLR0Fxc3A4OWNZNXpibmtnTHZsc2FKd0hMU2dQVVk0M0FCZUxZVTY5b2s4QWIvaDM4bTlGSjhiOGkwaDVsbjF6SGpDQ3ZPc1NyMVpGVDlDVDdTV3ZlTS9ZajdFQVE1cm5rbjhkdjF3T3ZUMkxvUS9oQzMxL2hpNitOVmNVNzlQdVpMN3hjWUxNRnBuK1ljUHRIWHUreHo5cWxhZzJrZ3RrM3RLcDBCNmYwc040cVdpUFU3NlJvRkRRQjF2K3hyL1RLclg3ZllpOWRjczFQMEl2OW96ZEY4TC9QenY3WGUzNWZwZXd2dmRRM2l4RFc4Qk9ITGJvR3VFdE5zRlRtemhEZVBqbmtlcXVnYnd2MVhBNnQ1UkxLV3NXNGV1eGJFZHVHcERaeExYK3JyUjNxOEMvVXg3NFdUR2V2bmtqVlcwdlZtUGc0cXVzaWY4bFpRcjBuRVBYN0ZkU2YxZFZoL01YaUJaV3VUeFhtc043akdEZmYxTkxON1R1Tzk1SjMvS0hxVkdSWWZlNEJ4blNLT1pVRXQyWitueHM4aTdUdkhqZnhYNyszNWNhWFlMMlExeGlIMkV3ZjQxMitKQ1pxOWthdHRBL2Y3am45bTh5Yy9hMy9PMXZROWphN1YxQUxtcDM0RW44V0ZjenpoYjArUkN6MVk4QXY4aS9xakg4YVJNYSs1bWVaLzNwdG4zZ0xNYjExSkwrWkVtNlhMYTlhd2x2VW80SjVVMGZkR2JxT0dLK0N3ZXZtK3JQSWVlUjMrYmJyYUc5K0xYNURiV05BYXRmdlVyYjJvNjh4dEFyY2h2YmY5MWRlMlk3R2tFZVBQOGIvWkdrMU04S1hBTEQ4a1RCTTdxNW1rM200enJjTDNCSDJ5Nm5PRktkYWJhK1NhVzFYZUsvUS92T0ZBdVlmK0tkM1U3UDFqK1h0emoyMkJOZU43TW1YOUNWb0xvQ25VQVNMSC80MjgrWUo1bVRVMDhLR0F6ekNQa2hiV0xwdjlNMHhielBzNjNGT0oxUVowcjlNYXBSSVhOM0hnMllhV21ZYWd2OGo3OXRtNU10ejVkUWY4TVhwWDc2SDIvbVUyK09xOUlQZzVQZVROUDZOdFg0b2ZLSHFQaXZ3Snpsd3BsanNOOXR4czRydjBXWXQxMEdqNGJtM2R0WURmS3ZvWDRpeW1hMEdjdzB1c0grYU1XNUo1V1UvY3NkbC9aV2M1OUE2bDlUWEhlcitHNlhuOVdPSDNkNXd0NStDK1g4ZWdYYU4rZG1EWGZIaTFuQzJxRDVjL3BvOXAvL1hsanVmOWkvamFZaysvV2s0U3RadTE2Q29kZkxIZUR3UXRoajhqcmpNbWFjN3hYRlh3ZllyZWoyR3E1SjAwUlc0L2pqenVxNXRwc1E1M09EM2Y1NVkxcENyVS9vcG5ER2orSFM5NVJWL3BTMXVCNHl6MUR5N0dKNjFRNDErNkxxNWxDTmQxRzk1MGhybXJ5TXZNUFJRWUI5OWNZM3B2Z0VOa2c4Y3l5NGVIUjY0L0FYMHJXdU9FeWJCRWsvWnFqaVRIZkF4SHlQVXp6eHpmZlpEeUlMSXQ5dW1FcnFoekRDMXpWb29OcWp3SFUrZGlWT2ZIcWVNeXZyTFhyWUxEVUl2TlZiUTNLM2pZZlRvVzAvc0IrTlZxZThSazNuU3luenlmTlV2OHFGVU1uT1dGcytrbFpOZXJaKzhwK0YrVTNUZmhrUTc2a1Z6WEViQ3NOQS9wTUJ3dHd6OCtQTjhpRG9aSnMxWTJTenR6UDNhUk55VG50V3BZLzVwLzdpMzcyRE5mVjlPN3U3YlhNOGl3eUt5M2lsT2FTODhuMlZrb1lzMXN5Zm9qWENNWnRXbzBMdFpDM1VtN3JWamc3OW44dmpWZmR6dmdDWE1Vc3dyV0oyb205RDdTL0k5ckhjVjRRZXZBY2VhaHB6cC96cm05KzRJZVlwZzAxd2c4SllZeHpZL3hGSFJEWmlxNFNkVmVSRy9FZFo3ZG9hMmd0YjRSMTF4K1hkcGszSEdtMkxxQVU3NnlIKzNyaHhYZHEyT2VzNHdzOHhnOFhUVlhXQWMwNXhkOXZuWWNoN28wSHpmNzNjRklTL3V2UHZCWEFtbHVVbzJmWWZ3TUxXYzdHZzhtQTcxSjk5a01PR1BndFExZTBLbnZOdVpZMTY3SncxUm5NT3hhTzFmcERhblZkZTNzTzJSc09KK1Q5VGwrbVo3em9HYzd5N3pHYzUxV01jdlIza2FnVTZBSEx1UW9vSnNIUG4xVzh6ZHlHMGRXR3dKK1NLTjFXTTZ0RVRpTmpHT3VwQjJLays5Q1cxekRxZkhOZDhlaXJ0U3d2aUY0d1R6LzNoSVRkTXJGR2d4VFk0czhSTjgzeHpmdWViK3ZDVld3c05mMDBhN0FCTHZtdzRoZlMvZkovMnZyTmxTblo1MXgxZXhxeU44TFdwVXV5WFNJMkRxaDZ6aEtjZDNaQzQ2RGlOY3dZMVhTTXk3TXFXa3RsZEoxRmxuZklmNkFWejV3SGZnNU16VU14dTB3MTkzV2tqNER6ZGRqcGd1MG1DczlaK1RGMm8zOVZkLzFmUHRLdUpuYUNzOFBCQ2VSRmp3dEp5K0RMK0h0MGQ5bTgydVo5Qlg2YU9xNGpSdHhkZmp2eFByd3F2bitxOXVjY3h5dUhlcE16d0MxbUY2QlB6S1d1QzUwVm1EOTdpTDlZZUluemxLMWx5UGlIZlJUcHpSUFlsemZzUjdISWVBN0FBOFg1N3pnM0JNaVhBeGpESmkvWmhxNDBVcEZONkZDM3BKZjc2TkszZ0k5Z0NxK0E0cm5hbk9GclA2VDd4N1dmbUxPZ3ZwWG5xOU5lOWd1Zk5jazZqZ3BuaG83Z1pma3MwQ2FVNXpMT1lTWFRVRmJodUYxaHF1UXZjWVp6K2Zmb0NmRU5UalBmRGFzSzVIM3Fxd2p4N0Z0a1QvN3RBYjFodUFqQS94RWl3Z2ZvWVZZb3h6M1NmNktXRVhYZG1kSXdvVFdUZzlMVjI5djNrZ04rNlBhdDVlVzF1aE4xeHR2dFB6Mi9QcDk1MnJ0alp1ME4yK3p4ODJQVWVQWHIvbmo3OTV4K1U5N3B0SFh6TCttLzFDTDM5cGNaMjc2cVBmL1Z0LzVqaEdIOWY0NDZOaTd5STJXWCtqTE4vQzkvdEd4WW5vK0w0S1dzVWFBTCtQYW1JempBajZJWWNMMmdlOCtuSzdGVE5zaHNCellhNXdyWDhoZDZabnM2MzN3SHdQZmNBdHF1Qm5rcmVCOThIMkNkUEQzVS9XeVlubXJCOXdRd0NYUUdQd0ZmZGs5dlVlZ3IzTmRUVENRM2k4OERHTms1YjVzdEo0T1U0UFdNNERWRFMzekdOWkJwK3lvcWxNazFTM1o4L0RkQnZBeVVkSmNZNnRaaHpuUHd0NUZkWjZYZGJpM2svc2dkS0dVL0ZuQzFPZ0UzaGRvbDNZTWdqejcrSlhySGJsd3I2SGY0ZWZ4bnRZeXA3RWIrTkNpRjR5c29kQ1NFblhQNGd3WE51YzM1Si9ENHJUVm5BdGQ4N2VSTVgzejZCNVgxeGJLOHdxdWw2YWJXL3JNZlpkc1lBYkl0THEyYnlPMm5tNThIcHpoZkRpRTRmc1BqRlBmTVhZb1gzdm43aS9ySzZybklwbEhMdFlmdmxCN1NPcWxmOG9IUU83SkczUGtvamh5RDFBTHZWOWJWODg3OVFvNGtiM3ZEVFZhRi82WUdtOXdGdE96MXRHV2JscUxlOTV5MzNzbDBUUFo1UC8vK24zKzFScE1kQis4V3VZVXVZY0sydm5TL2t2TTlmaWE1L3hKTGYwekhKRWRhak9zR1dDdVQvWkJ6cyt2TUtzcC9sWlA5am5xdFl5WW5wbWlENDlIcDN1czJwbzZ1WWVUbDFlLzhoejlTL1hHejlXTUhvcXhSZVpDNzFTVmR5djVmSEN2S3ZtWjdBdHJrdm5jMkx2SW1xanF5WUJtRXVOVngzUWRKRDNTL0NYckMzdTE3NnR1NS9DOTI0cVh2dmV5REhWbmphWU5lcjY4K0s1TmNPZGxwWTZuOFJONmJyOGw0N09mMDMxNm1MeTA1aFg3VWxWMHRmK3duejd2allQTzFwWDVWK1RhNjhEdEErWUUrcERnWWRiWUZmSWZ6b0ZITHVGWVVJYUhVdU5nMDd3K1B0SXpHUElzK2o1WDIzWk41OGl3M001RzVpOS9WTXNOSE1OV1dRZDVUL1d2NktNV3pwbm5WalBzelpwNE1Lb0ZvdTd6Nm8zSDU3UVduYTM1SE8xZno2UDE3bWM2K0IvZGYrVTkwV3ZXOTRqbTFyU215TGw5ckEvS1lwbm92ZTVCS3lqWGtSdnVBdDNaMm5VbGZIeEt2MFBrbXowMjN4RjZ5ekdiKzNXWlB4MzRFalhJdlhmNjEvVk93VXQxNURaWUhMeG12bXpDSE5qR1JNUzd2TjRKV1h5ZTBId0kxME9Sby9CWTI1YjdvaXJQTy9mcmIvTjVlQW85dE5OWXZ2SGREZUh4Tmpzci9zWmVXSysyMy82c2JZeWVzeEw1Tm85L3RVS3M3SkhtZncxYTBDZGJQYWZmLzJrLy9vOWVzN1V3MlY4VEU1M3hmQy9yNlBDK2VxNGhJTTBBK0Z5SmE1Z29jWGZNWTllS3RhaGpISDlNdis5dzB0U1E5N0tsNTNxWU5zaWJaUUtXdHBjMFU1UStQTjhZNndUMS9jaHlZbVNwNkxXZTRZaDRmUkxPWStMRHpOaUljYWUvNjFyOU9GellLNVR4V0NHbTA5eUVhUUt4V1ltYWYrLzBkSll0dExmN0RDUFVZcHlScmdsK0pCb2ExUnpvV1V5TnAzeld6VitydFA2Wmo3aEtEWlJwVTgrV0UyOGFZN2NUUnoxSDNwZnpqZWV0RDcwblAvM2xIVWJBejdYR0c3aG4wL244cGhnTlpRMGhXc00wNXhkejBVcDZqdTl5RnQxM0R5c2t0T2lPWlRqUjNFTS96elZxdGJBK21QakptTmRZSk9IbkEvaVM4aitMV0w0S1U1NjNsT1ZGQzJkTjk4YXpYRjhsNG5QbUUzdnFUM2dkRkl2KzhzOVhiV0xYMk8reTB6bjh1ZkQrQmZ1MzUvSjhJTEdueGpId1Z1U1phV3h0ZVo2bVVtZWQzQ2ZvNmRkeDNaNkhhWTVYRkpxeldCK1NicHNjbVg1ZG1RY2Mwd242d2ZwdlNTK3A3WkExWnRldDVaOWhwOGIzWDYzSE9MRE1ZL2I3cGQ3eTg0ajl1NmdqcFQ2MStuVmx6M1IvV3F1eG1UenY2ZVpyWFhnRnNkODg4dnFnZ1ZqdVNjVHJiSDRkc0I5R2o4MmZvOGVGOUJrTFZtZTNsL0kxQysxTmRyMUdvUVl2NWhQbDU5cXZ6bjVTdko4T0NSY3ZxK2ZCVXJrSGdYVXk5N1YrakszRDFIZjd2ek5jQkgwMnRlRXlUSm8xcEU5eTdzRW84MjJlb3dyelhMRjMrTFd5TmZha05idXRTSnFCaDNCTjNWR2hON0VMM09Gc29KdHJiTm14cjIvWXZTdWZseFh1YlhHMk5GK1Y0TVF6M1dXNnJndTVhcnBuV0pMc3pOcG5lQlVlWTNLTVZMN095cy9kUDd3T0lRZWVreTNmSDlBVEtzOXQ1TGdGK01vdVBUdVIxMlU5cFVKY0ZMWGUvTjA2elhzR0Y1NURwMTlEZWtUQytwQWdqbjI5dFM3cXVPNHN3T2ZHY3VaamhwMlZ0VE1ZM3JiZ1JTQTBNN0xmZHN5d0ZNeHZMTXZmUUEvalJMZEJtc1A4UnA2aGNlMk1jM3JjSmZnRkltbitNSTBNTWYva210MjdMdjBkcnNueHA5MlRQay9qc3Y1cUpaeStJYzY2TDhSUUZNNXFtTStDSjB4SDlMU3llL3VOejUyT0RCODcyRUNQQWZLbHh5WFhUeEljdEZVdm4zZHlQUkh3ZnFmUGkvY3gySFAwM1VZRCtnaU15OGk4UmxSbURQbnpaSjVUMW1IM1JtdFFrYWQwK3BydnphRVBncEptNnVzS3VvSEsya1hhWk16NWxDTUZ2KzdlU0MwSFlyZ2NvK1luaDlJKzBoM3Zlc2U3M3ZHdWQ3enJIZTk2eDd2ZThhNTN2T3NkNzNySHU5N3hybmU4NngzdmVzZTczdkd1ZDd6ckhlOTZ4N3ZlOGE1M3ZPc2Q3M3JIdTk3eHJuZTg2eDN2ZXNlNzN2R3VkN3pySGUvNmwrQmQ3OWpPTzdiemp1MjhZenZ2Mk00N3R2T083YnhqTzIrRzdSU2EyazRhSnMzMDhqbndzYS9JMExOVFhMZUZUMUhtTDhyaWdVMHdhQ1ViSkZ6WXUzRHhJdVlzdEJZcm1aZTNKOWdseDFEblBpdEN6N2VsNHJHb21OOVdPci9WNitKUDUzN1pzMm5XSXV1d3drbEZuZHBTM2RmTTIrZG41QTNYZ2RzZ0p4NUt2NUZIc3ZybXpUTm9mWjFqYUpsUEdNMFhzejYvNUFtUWU0eTJHS1lUZXJqc2N4Vzlxajd3SnMwOThyV0kxdktRdnpaM1hlc1FoMGwwdWVaV2Z0YVpwOE1yWDhzVk5ZSXpQNXhaWURrYlgvSm5rTzViZGgrRVQyc3ZXUjJ4L3FDMEw4UzgvMGRxRU93WjJ0dklxQWNXMUlzYTkzUGZsdllnS3R5UHdHMnVsWHJPNzNvemp3c25JUkFuSWRma1BScFVkK0l3R2FhK1M5YkNYOGwzRDhkZXl6aEdnTlUwajkyVzNVYWVzY1oxd254QWRPZkJkMnQ3YkkwM05HOEo5UEo2S0xDYXg0aDd0d3F2OFM3enlhWG44UzdTblhsMytyQzRnUWR5RmYzOVA2bjdyV1A5VU1ObEhuUm4vTlhFKzA3ODU3YTBEa1h1WURJMjBkUGwvdXZWR3ZnRGJKbGJKM3Rlek52bTlMdkxlaHhWWjZGWTBXUHhLdDllblh4VC9PejNjMmI2WGltR3NEeVI4U1hvM3NWMW0rYm04cms2ZVhrMU9zSG9DenlJbFd0WVpTK1REWi9sUE4vTXQvQ1BudE5SSENhTkZVNmlxdnZMOHoxN1MyTzRpSWwwdmZySmdjWWFnU0dZWXhySG9jNCs3SHg5TGZDU2E5OTlXSmYxT3JNNGFyVW5LQ0VFV3dNSnAyUnVrYzc4VjJXc0U3NlZyOFZmbTFmUlduaXp4cm81cjV6dndwbHoyUG51OE1PWU9PVGE1bGh3RzJnTzNGN3QvTVhMbC9qczU3OXBJUENaaFRNVDVoLzArNmVaVjY5R2N6WjZoZ1J1UThYL2M0VmRjOEU4U0JwejhBSmZER09hTDRaVFk0L3J0a2JyTlRaVGNUYWhkUUQ4RnZpd2V0MVNYRm1ZTlBmSXM3VkF6U05WL0JhbFdWNlZ1ZDkxdUlpcTJNamJ6Y29xK1VKVzc0MnJleGRXLzJ5Mlp0VG1EaFZtRkVWUDM4QnRhQy9IN25NbEhJOUZ0cEhsTEpEWC9hdWZmUVgvc1EzMzdpbjF2OEdsL2s1L3FZZTdZbDd3L3R5b3hhSFNkekF2WWVSRkgvc0lWY0xvRzZQczgxcnY2c0lKdHN4ajFKSTlaYUpsNEI3SUNmK0grVjNYbldOb3dka3o3MDBORCtvL21JM3NBUk1WV2M0MllyNC93Qk1NOVJpd3Ryd2Z3ODR1L2RKenozMjZXQTdPNmlidTNUN1BQT1B6bW5PS1hQb2JhSDdTMklKZmo5WGM5YWJHR0h3L2VBNFNNSzl1OEU5am5qNHh3Y0RkaFQ1Mnl2T2JDVXJNRmU1OGRHNnFuaDNHUEhBakV0WXY3eFZsSEQydFZXZkxtL2dQUmNLSC9SYWZwNUNYOTRDNzRWKy9qenFYK2Q4S1hrbHpucHZRZFVqWDdxeTNZSy81cUpaVHJlRkV6Ly9XM1BUL1BGK2t2Ri9XYXhYdWQ4b3hNc2ZJTWh2Z0lRZm5aZjl5ajBpQjU2enVnNlJOeG15ZTl2eHBYck42NzByTUNyaGY5TERyZS8xbHhYWHlkTzR6cEhYOU9tcTNOeSt6c1E1eFVKL2szbWdTMzd6a3VkM1c1Nmo2L2JuOTNzbDV6emt1eXpMM29YVlkrVHJyQjlyMWx3bXVSMXVadTVIclBFajhGdEJDUUN0YVo3SHp4RmtCLzVyenJRVTNKNkR2ZFJ1aXZwMERaamdaVEFKM1NLOXhoY3E0cjRDSlpGaXV5UHJPK0RUOC9NcjQ1SFNmZGxZeEdrVkgrWGZqaE5iUjNRbXl2dCtpMXF1TXVjRXUyVXJZeGNNTis1VVZzREovdExlNUNKTm1MYXpzKzVseHNkZUJLM3ZGWmhnWThibGloc1YxSW5JTmtqSXRqaHZ4dEdsTi9YQ1RPUmZ3L2lRYzRHeXNsNjIvU3RvQVZlckFLaHpFUDlrYllyUGhpbXVKelpOcFRpdk5nemtmcmMzbUR3d3JDdXVNeFRxYkJCYlpvaGJuVUpYVmUxL09wellJWGppYk1reVM0c3hjalQrdGZqNjl3eWJjK3B4NjFVaDdVTVJuYUpGbmI2RTNldXF6MjI3dWtkdXdoeTNqQ2V1MHhnRS8zbU5ZZDBCN1pPaWFzNERWZFRIVUNoYXQwL3RhMTNSR0k3b0dSOHlQLyt4blcvRXVyQS9XRExOY3N0L281NDFFVDY5TjYzY3Q4TkRINTJ1SHpTSXY4MisrTEpZVThmSG1KdTU1cXlqalk0MGVBQVAvWXpyL1o2K0FENTF2R1c3Kys3ZWZxZCtrcnluRGdsYmhRMWZCeGYreGZnYkRMTXE0b0Z2UC9mOGorYzRpZjRzNjh3bGEyRHM4WXJvN1NzOHNhZEt6OXNKM3FQT2J6M0RnWkp3ZnY1Zm1QTU1zaURyUDZxZklOVFUwS253WG5CTWx6MHZDT3JIOHc5Zk5MVTZhR28zL01NT21zY2F5VTF5UFJQNENlS3FlUzdhRmVYbzdLc0hNVnVDRnEvQ1VyOUdDWS9nNnBpdG05WGM0YVJDL1BzanlKM3B2a2NYaUd1TVRzOW1EN3c3blFiWTJ2MmRhSkFQSHNMdWRQZ2tYaUdHZms4Rzd6Mkh4RVRpTFRNZkptMC84QllIbnBNSi91aWt2MmVKNVVjbCtPTE1PQ2EwOUFJdm45alhCM1JacjV0ejlwUHM2VU1YQktmT1FLODkwWU5ZUTFvM1kxOVY4NEwrZWQzeGFlL2xLR2dRRnJMbk1LVGJYbTR3SE5scmgvUC9uWDhWdGtQbVFTdmMwM3orTkdKdFZkQWMvTlQ4N3c2bVhlS2lBWlhSbU5HOW1leDEwQ0JnMlZ1S1dRdStiWTh3VWYrc0tldVR1WWMxcWVjYWRPZGtqVzFXKzRIVTg0dXgrN2Z4a1JiL3ZkdmlIRy9DR1QvRzVpTVlRK1o0WDF4alRaMHlhV3JsV2VvWmxsN0hEdnp4ZDJzTk84eGZIcWhmeHROTGFlQjZkd2VyTC82NHlqeXZGOUJmN0hwZm5pWCswNzFIRXNWZkVNWXhQY1B2QVdXd1pXMXpNRytBc3c0bXpncjRGYUJZV2VHNGxOY0xuZWNCU2IrM2YwazhyY29jbU82LzE4TThDZjlmaFBEWG5YTTFTaTU2bjg5KzlZNW1leEgrTFBoeWJMVlJkaDF3RFVkTC9GRE1LdWo1RUQyN05NRXhFMU11czV6dU55dVlndCtYckt1WmxsZm5qRmZtNS95M3EyeUl2b21LOTlRZjR0N1FXcHJteDYwdnp2MmFhemFWcTRydHJjYUNQeGZmd21IeVBWWDk1ckNyMWozbS81cHpScTRUVndIVjdoWFN5WlZxWkptQWpCQWRQMUpXRnV2c212akFWY0FVeWQycFdFZU40UFZmNFhKK29MS2N0OWpOQXAza3dHU2ZPQnRlSHBPZkE5MndMV3RIWmExVTR3Ty82anY2YnFXMktHaHkxNk8zWVh2ZG5kdlBYQ1QvNWVUVDRVN2dNNE9wOWdITlJxeE91NXZpZWFBUHhNeGw3empGcUdWTTBZcmsvallVTS85bmM0czZjLzFuQ1J2QjUxZ1hjRE9QUkZmVi9CSWQzeFRWOUN2eE56bDNrMmg3aGl2MjU4SDZlTDF5YzZWN0o2VDI1THhLUDlqUGMxa29jVFZmbUFzcDlSc2IzNjNydk9iNGYzUDgvenVIOUJCYzFYeE9uZk1kRjhmeTlXT085Znk5YzAvTkk3WGwvUFdlM0dxZTd5SWQvcHlOODdsNFY5Rk5Wci9za054TTRKY0ZCWFovcW1FdmE5a1dPKytEaS9QZFByS01UVHZGN2pteVJZM3d4NXozbGtZdmE1QXduTnp1cnpuUEVPeGsza1BoMW0zenNzVkJOMzFOd2NjY2NHd1RZQnErZjZkQkxXcHlDZHppUlhsdmthTG9rNVo0bzYyNm52d3NYb05FNmZlTjhudDZVY1ROeDBsOUhiSlpUd3d1Ym9NUkprZHVZWFhxZStYZnVhVXpaaGZwNEV1ak9QbW9aU1pnME41Q25kMndTSldRWEFlY0FmbmVPcCtyMFkrenkvdCtJK3pkd0RCYkRaZzBta1U2MGdOY0VTSGUyeUxOWmJwYnhVei9JR1VwcnZJODUwT0s2QkZjdDRuL2ZOZmx6Ym1VK2c1azNEZnhPcTFtNzJNdmpmQTNmRzhhOUMvTXI1WjY3bUVPNVF5TjZxc3pMZTJMNnZNNTg0QTF5ajU3c0dxTnN6Z1dZWVpvL3UyVmVLalIzdERlK04vakcxdHg0RTFsRUdZdXVVZ2ZMYTZEeVhLVWRFWnc0S2RmS2h4b2dYRGhFNGlKbjZ5NndtbXNrc0VTVzlMN3lucWdxSjdxU2JqUHNxK3JQdU1jOGtRRGJtRWJ1R0hLOTRuTTJkc0FaOXhBNWlTKzMvdjJOSzdpalBjNWJ6ODVrc1RmdCtndjdUSnIzNk0wMFlyaDVrM3ZEUUMraFhKK0JiTU1PalpNY2M4UDhwYmpHNlJqaWxKOXozQ2ZJYXM0aXQwYndvbXllb001MXFlZ05Xb21uY2d2TktpVWVyVHIrSjlkOXVMQ1dleU9oSFE2eDZmbHFUcXJpbkVXcFgvYVpYa1VIN1hESDJhQXg2MTkrdUM0KzVtMC9ZY3RjNFdKLzlZanJOdURUMkN6bjVTeE91V3NhN3FEK3NyN0FvVndHckxlUnNubnJnYkR6bFdIWjVmbjZSMmRXYVI5TWNYMTg3WE80Vkh0L3VDNDMzVTUvandyOXp3OCtoK01TME5OeUVuWHNtamp6d3Zwd0Z5WXNIeS8rdlRNTkUrZUk2MDVLNjdmOExNdjBNTDUxTzV0bWEvTC8vdDgvL24vLzYvLzdqMFdRdlAzai8vNGovQjJ0LzNrTTNoYWIzOXZrZjArWC94L3gvemdJNTl2VkpsalAxLzg3RFJMeWovLzFqeWpZQlAvNHYvL29qYlJOS3pIM2dZTkl1T2l2dUtYYlBuQ2RoOGh5dGtCYldieHNnMk44N0NWazE2djdoMVlDVkxOdjNYYS9SaThCT3pZSjlXWXRUUHBrYURsSjREYVlmUFZrdFVIZU1FYVdxZmtRSmd3bS9YYmFxbUJVVTFyaXI1SFgzZEJqdkpkQTYza2F1V1FOVUhENGJ1azNkdng5YjlZOTltYVB6eG1OY1dwODh5RWx0MnZZQlFoaExld000MURmSEh1TFZRemx5OExaME05cUxlRFJ3Ykpra2tPUDN3RHFMYjltK2lpMkQxKytuSW81TllMc2U4YjhlMHo2UFd0K1BTQ3YwcnY4MnMwTFhacjhjL2U0NDZTK3V5LzhCbGJ5T2Z2SU1vK0JrQzd0OUpkMGE3OFdmaGRkaWlzb1h5UHZVYnh1aFpPb2hpMHovZmkrME45ckhIMjlDVnZyVlJyN1FpclRFZmRiakpHMWQvQ0J3RzFveUxPZldDakt4ODI5a2ZHdlVHK3k4dkpwT2VteCs3MzEzVDQ4K3l3Y3NPUDBXN2R0enRpYVdaYTAzYlJKc09qdjJGaGc4cTNiYWpCNlVjTEMwSm5QTGY3OUIrSG16Ty9WZkc5WUM5UEducGFTZVpxYXJiWEJ5ZDhyLzE2K2hiZFpPZjcrcy90aUpGLzVkeWMxRWxrbUt5T1NQRVYzYUtydDlUWGZyZTNQM0tQRm1ldWduOEcvUC90ZCtvdHJya01yanNYNFNramFTQ0ZxRjFyT2R1QVl0ak03TDZ0VERtWDhjSDlOZkkvQmRsbDczaUJoWW1vc05mcytnZjJTR3JXUVVhcFNlcjI0emlCWlVydCt4KzM4NEdqb1dtSS92R3k3N1NIQmxxUDkvOW43RXg2MWxXMFBGUDhxcU05ZnV2K25td0diSm9sYjJ0SnJTR01nTkVsRDQrbGs2OHBUWXpmbDRXQXptS1A5M1o5cVZaVUhHckFaT3NuT09VZTZkNmV4WFM1WHJWcnoraTJzYW9GcGg4OWRBcTFGbmdsY09xb1B0dFFFNGlwdEl0SVNnenl2a2ZKOGRoNVp5MEJJSGNGcWxlbW1vblNUZTgvRzREbEVUYW1wS210MVRlbEJtUXRwTWFxRmhvYzJPbFpsODZMMllPdlFsbU9LU0dhbG5TOU5vcXF1aDFacmNwZU5RMXA2b2tVV0prajVCSlQ3TVZnd3FuS0V4R1VFKzRFTWY4U2dRNW1aekVUbFRyVjVRdHVOUUtxaktIQ0crRUJLWGowcElYQ2p3NlhHTjBNYlNtZ3BESk55bjBzakJQZmFCdHdZL2dpcnU0N0J6RERxVnRqMVh0THV0STkwVXA0RmJnK1ZGM3pEUXgrZ2xKV2EvVHZWbmp0dWFYclluR3A2eGlhWTZ0MVIzZXplZnhna2dxOHJENWtzNVlkTFErWTR3ME4xZXl3OEczd1RuMjNYd2pUaTN5ODFDRSt1bGlhUC9JSGNTVlRld2FiRHM5V1ZFbTBzT0tZNGkrbGFMR0JOZmN4VEhwN3pxc09MYnl0UnQzUWVMWGFwMzFYVGo4YzhsRHZRdEhqNkR1YUtHaGZvQVBOSWFtNzJPeE1PMHBEcHZDZU1iaGh0NEdzcmZIMC9GSHpyVVZQNlBFbkI1Ung3M0FvTlQ2UGx6OWprSTIyVENFMUlDNjNiV21MWlJkVmxWbjRIcWhkdDZ3aHFuMFpkYTd2YmVMWStzN1pEcWplWldncmhtZHJPVUZXcmI3ajRmZzRaZDBQSDNOTjY5bEVXRW8zTWZmblZiUVZXZDdReU44Rnl3RnVoMVc3T3YzYnZGN3I4YWFueVFtd28wa0pYUmsyZ0l4K2JpSDNPRW9YRVRJU1pwbWpJYUFzYlhUWmpWZWsvNitEeUd0WXRwWThHZkdlbGp6bE1ienhwaHlvc3pLUVphKzBoaFgvalFNOHg5NnZKdTBOaFlpWjdkdkNhdytHdGJxYVBsWmc5YmNKWFd4TXNDeWFORmxLVEhaQkoxQTNYSTNyT3k3V3UwSEtaaEtkYTljcGwwSWRTOGdtMDk4cEswL0FCNW1xRDl3djJtNVhwUTFucFpDckp6VUNUTzVFbE9zMlU5NmR0YkttY1liQTBPVGNxNk5yajYrbUlsaVZoWHF6eUVTM2RwM05JWFZmcnBka0EwM0IvdVRVNXM1Z0hZVm5hSkNVcmdwZVRtMUZtSnRJeVdma2FXdWNhb3JEUWVDbUI4SkpJM1REVDRQUVVmcEhxaU0rVlRXUkdLeTIxUWR0MVk5bkFRMGtEbzQycEpnb0hYTVVIeTZMajNoMWRoOXU5SWQ4eDAwUDJqd0d1bHkvNzIwckg0WUh4UDBOcHhtcnZkU3kzRDVURDFxZVRCbHFvKzUrL0k3cks1TXZKNWp2VnZTcWZJNnF6NThxdVFmOU1VM2pIZWRlNkU2cjhORXR0YkR4TU5jVTVzSjYwaFZ5bmo0ajVUY3MweVI0c2VoMHJ0RVJuYVlIYit5R2l2MDhoOVFuQ3B1dUlmYzkrbWltV1RRMC8zMzRwaDgxdjV0TEZIV01ncHkycy9wVnJaeFh1YlIxU2JSK2dOWjRrTnplcW9oMERjOUtDOGhOT1dwaDhod2UzRW0zdEIyZWJyaU9XMFFaSnpYKzJsSDVDWUtrZ3ZGVFMvamhyMzRmbEtPanhQSlRVckFqY0NZV1lkeUZOZ1VETUEyMWdXM0lkOWJwRHgvTE81UzMwSEg4K2xyZmNadUdSTzNTWG8xR20vNE11bXZGNjBoWXYxeGIveS80VU1zYW5tOGppaVV3elNJZ2U4eStBaGlFcE1pTkg1eVVvTjhXMGpjOUhibC8yd3FvVVdxWnRidU92OGwyc0llN2oxMjU5VnBLaWNpQVZwdVZxc3JZMFBVa3lSU3RSNVNOZ1JPN28vQ1ZwcFRYNmprYmtPVm0zZEMzb1BxVmh4UFNiaStIUC9XN21TTVYyWHpkN2h5NWptMXh5dEgwcFJwVmFPN2FlVlVYYTdIV0g3d2l4d2YwRTdoSHNHTk9EMEZOYTZzbjhQeW1zVGdvclFtRDJtWDY2ais0UHQwMnVUeWRNVjlvdlc4QisxN3BTdEM5TU54aTMwbjNlTDk5R1M0dHYrcWJYbVIwWXAwUk9WcUk5ck5ONnV0S1A5ME5tdmJSNUgzaGhvWGtvTVNCOWRJMkF6NC96L2dQUXIwTUR3b0VkajBBWHdSa252cUV4Z1RFMXp1WkJtRmQyWEZVWkhuRm1zbWR5OGpMUkZBTGRwN1ZKU0ZuMVlKNTFJMkcraDJwOHdmWTZTR2xnL1czdHFMdzBVN2hvTlhoRXprRFdMSHZqQ1AyU3NNbWgwSlVtTjJkalQzQ1BDSGwwREcvMHhlQ3hqWmZ1VThwbk5WSEN1alY2VVc3ZDdYTUdRSGVhVTNqZmZ0NFFHdjZ3VHVRTDV1T1dBNzVPenlRNkF5dHh1Q3ZvN283UnRSeWJoQUQzNjVIVmVJaXZLeHFTbE52S3REdmlFWS81SmJGcHQrazJUYVZuZE5vMlJBRmtLeXY3TUJzangvUVB0TjR0d3BIaC93TjRBMkpuQVB4M1NQalJXZDhkR3FnVnFmSXhkSThXRTZESlNicnZhWWk2SVNXbUI1Qm9RUHM1R1JFU21EU3lQdlQrL2JZUDViLzl4bjFFUzFsU2lHV1cwcXFMSFI3cnAwYlNTZ3hlWUNVdnJ0RVlCZWZ4Z25WbzdZV0MzOUh5WDBROFFMbkxrTEtWbDRWVDA1Y1dCdkhEekN3RmVHZiszRURxRDZTZjdEOFhuaTZUdG10QU01N1FZRzJGU1hseXh6YzlDWjMzdlJTK29ycHQ5ODMwa0s5alcxTkVNWlNsTStneEJsT2Y2UXEwUEZUQVoyQ3B1VVNQSW5JZjY4VEVSejdZcjUvaVBjMGc4ZW02V2p4SmE1SW02QTdyb3FyU1QxT3N3RmU4RCtxc1VENTZPWDVxZXBLamRWckk5SWJJOEt2THYwbnh1VXp2N0JKNGo1eE9TODRUUytjZVUxaUFoT2praDBwdXQzUmVlTWY5NCsxcXIrN2lDWWtoZCtwZlhjeVRIemIzZSs0ejVNNjFMbk5ZejRIeDlueHpyTXZOMEZDa2VEOWNVcXBmZ0o5WTQ2Vmt6eHJ6dWtKaWtFZXNMM3RtaHo2YjZ2YXBIS04rYzhlaWtKUVFnOTJmRXZhQ0xrdjEyUzM0MUwwbEd5SVhHaDZLTGJtK0h4YW9FcVJxYTZPTG5lUVluU3lEdmlGd2ZKVGVjckp0alZTYWxnVHR0ajJCdGpMTndRYWtNbnAvR1JEekh3Q2NHTjhoc3MwVGtuTmhDa0UreW4zSDVJK0c0NzlMOVRXVzBrRmErTTdTOGpqbWMybzM3dzZuQzFZdlovdmJsNXRWSzcrWTVkYjJSSGpNdzJsS2czSExvYjdHTDBmRDZwNVEyckZWdnMzMHROQXN0dEhoREcrTldBdisxSTlLN29NOGhFR2IraEZKU2VhakxUZDNwbjV0cFdrN3FWOVZ2cDdLaVFWajlaUFZ0RjhmQnBvOG5NTy91V0hUOE81OTVXV2JManJmV2VsM3NmY1EvemZ6RDZadEIxMXRuRUxkejQ2Wjk3ZkgrdFRnMTdQSjF1OTlWeTIyV1NLOGxaU21rRFR3cFNHT0htbmJPcGpQdmpJRlBOYVhkbWZYZDBPcWV2RzNXK0hidUZVNk50YmJyZTR1M3JMRHZxVjZyQ1IyTmpySDhocHlNWk51ZjZsaGZiaHhuMCt6eHJ3V1pEVk5kYXlyeW5EK2t0ZFVTRW1tKzRYMXBBdkZVdEx4YUZsb1Y1T2JrQXRBSVl3Sm5LU3NOYmZzRndJUkNib2l4SnNZSkhHZHdENUNITjdWWk1zeDNPdnBRMTdlZEtVVlBvZE1iaHY1Tmp4ZEs5SHhlZDJ2UDVOMWhsalY5VG4rMnpxa2puYVA4RzFnVzE3bVZsYTd0YkJremlYbFBxUzhHdThubHBOZ0V5ZlgwekdVZnpVaHZkS0VsaEhVMXlFQ1BOUUJmM29uTkNBbVhVM2YyQXV2VUUyWFlIcFM5VFdnOUovemp6d2JQTGVpTWJTY254WjByand0MUExZW1BL2NsbmlvUldwZUx4bEFxV0lyd0R3bFBWOE5TSGN2K0cxVFg3bjhjQzdzTllNbHZraEpLZUZ6VFdrOGVUZ1NIakYvSmtjaHdJQjVGcWNydzBCTHl6dWFlYnVaOFprTmllMUFMdExpSXREZHpONmZRSHp6MHJCcWJlcmZ2amNhREM2YWxLZ3l1eEx6U3dLVGx2bm16S1FWcUJBM0FaakluQStGeFhRZGg4V3ZWRS9DUENtbEtRM2FXVGVmdFRFOW83dmpEZURYTHBsN1N1dXFKM21FcjFIWUtGSFltQmNxUzFaOVZDK0RFOXJoKzIrU2ZLajBqRUlwWis3N0NqNElyWXY1NEgyVTduVkp1cnZLQzdFSk1aRmhUbzhZSWEwcjVjdVlEOUxmbGsxYUVjNjB2TldFeW5jV0dvSHNRY2ZDVmVQdjBHWENYNEF1dW4yTzVoTTRKQStWbHZRV1pCbmRjNUpEV2c2VG5QbFJubzJHRkdudFZxekpIZkF0NmtvRlNJMUtQc0IwTFRpVFB4YWFsYzd2YnVoWXFSL2NDdXd4d09XeHVUZElYbGhucnNrbCszd3dic0tnVDFQNHhES0kxR2RkbEdhV3ZFWWwwT3BsY1pRMEhtODByQVdOWFpYUGtjUUFMM0t1c3p6dTZqQURJK0luTHBRb2tuWnk5QnpuN09TY3Z6cjFUVlp1ZmRWdDhXb2lGUDJVbU5lS1ZxSXA5eWtjdzIvYy9nL1ozUkV5Q3ZuYWxmbElKLy9zVm52UUI2TXhyR1A3WU1KMTdudGlvUzRnbFhWbDdheHlkdmZ2dkFjZ1UzWFpXaHk1L2lKN2Jyc2NUNVdiU3dyTEJiRXBLQVZQNFMrRnBWNFN3eWprTmx3S0VsUjBrQ3F2NjNwM2RtbmRxcGZsdkJFZXJpbWpnRUQwRjZFOHJYeUx0cTZGSU45V2xCeWpPd3JTRnFsYmVSaXFKL21xZkwzbzNTRmE5b2pwR0VwNUZ6MVJnRHFUUWw0YnNTMUQ2bDh0V1dQcWsraGFEbTI5a1ZnaVdsU0VlcW13NXVod1NXdjFNcnR0T2pwUzFxSUZ0bWNNeUt0T2ZVaXBuUU90alZpcFdVZnFqM0wrNlR5c1lGbUpwSkZCZUJIZk5yUGh5UHJXVlRsRzJFWi81TmN6VEIvc091alpBSS9kaEhZcWw3RW4xa2p6Ujk4czVWaWJLSDB1elIranVZZkZPSkl5eERwK0RyTDJjRTVoOWo0Qm1iUnRKSlFrdDFkVHN5RUI3Qm5KS1JtRlppSThxL0l3dUFnYytLL2E2dkZnckhUdjN1Qm5DanJ6eS9oZWg3WEMybGlpc0RJUDVLOGVxK2VhQUgya0hTeDEzUk5MSXMvdEtGR0hHQW1MQVVHc29JODArVHA3VjJaSFhnZ2FtdW1YMG16azk1Zkc0OUhmUXVJejhrZ2t1VnlwN1ZmZ0crblpwekJjUm9QSUJBYlBWYVlyUVA0Z3RWVUtlNXViUDYwUFdGeXFkWmpsb1QwMU55ZkU0WTZJVDZibHBvcUVERzk0ckQzNUNEbGxRQ010eUVjei9hMjh1eTdSK1VnYksrYUhUMkgwU21IQVNLMkY4S3duMUI1cjlKZUdaeTU2ZHkva2I1WmJVUXJaK0ZyckNMVllIeXI2Qk1CK0h5and6R1hnM2JyOVVKWFhvaXFqcUJ6R1l3ZGt5ZmJ6aEdkUW1DOFdJd2ErUjFxV2tKYUVtTGM3Umk1UHBneldnNHovc1BocDYrUkppUzVyNFVscmxIK1dyTTlPM1pHMWExU1Y0VWFUSVJaTjF1bTJ0SVhuVm8wSEFqdTNxRU1kNU1mSHc2WWMwZTUvZjIzZ1llaUJyQllRZE9SeG1xZmc1bHVBUWY1SVBhc1B2TTdpU3crbDY1Ym1UREMvdVFheDhBeSs0Qkp0MFNxMFdJMFpuOXQvSGMzMlh1c2VvUE1xRUJRWlB6dzYza0ZhU3cwYkVQTWhkUXhSTHQvRTA1WCtaaStzNGdrUVNWbWNoZEtMRERsMkR1VFBLaTJTbTVuNTQ3S2FKMDlhR1kxaGlNK0pmVUEzcWQ3bXYwcE01TmhXVnVVeHpOZUtqWlJEMVpUSFRvNzBtYmo1R01mUjMxdHE1OTlPMDF4L0VxTWhyV0tKTGU3MVJHRkI4L1N5T0VucUk0UTRTV1Ewb0IxVEJwbkYydi9odFJOcFRnQzBxTTNwZUlDSk1FeGh6WmpkT3A3a2JGWng3WmlOQ2kweVVsclAxeDkwNnJTbTdxSjdZU3NqZEFJOFV0c21PYkdaZmM2akQzUmQ2N1JOYjVTMWV4OXhodExhRE5LOW41U3Z3UVZpS2tYNWhoWldTVDdSVWZyYk1iR1ZuZWQyNkJqZUNQSnZhSjBHczdjVzBJb0w4cE5BZnlyVVFWRjVSZHFkVkdqQmJpUTVIeFZQYXR3TldYSXlmUUdmaCt1S2JTUEtiYy9TV3BYeWVzcDg3VXBENzg0S2VmakV0aUkxU1lPeU5TK1B0VlNxVlRtbVp1WFltRXZWR3BZamFqNVA0UU43NnFxcjFJZmNaZjRuOE1zQjdCTTdyL2tZZFNxVDA5cWpja2k3aThaZ2ZpZDRORTF4NnByYzNCeUdaZjVaTVpsaXZWRnB1NlNLZWFSSHR3YzZ3azk0aVpZRWxXTTBPODhTNkVTaHh1cklNNzloTHYvNGhYOGNjb2lxMkR5NS9Jekx3aXV5dU1qeC9MNjBqZHZmT21hVHRUcWpNb3ZVY0dCZU1xaVlMMTNlY3JCQzdPWklYclpkdDNJOEhmK0lHQTZCMEV5eEliWnJvdk02Z3R2NlpvalFob0JlYjRHZWIzbjRmVWZvUHBYc3VHcXhuTjAxVnBKbjNRbWMxVTd6R1JyTXQ1ekxNZVZNSG5MMTAzWWxUSlpXNE1kTGpkVjBpODdTRUIraVhuZklRV3RPa2pNNDA1WDdwY3Azbm5WeDhwOERNeW9pL2dSZDlaNjB5ZDBCYjF1TTFVTDhESFQzYmd0cDdZdnEyWWttYzB2TE93R09tTFNvQUt5Rmx6RXFiR2N5Mzd1RHZ5RzFkZWt6cFh0dThtaWg4cE9MeWhseks1NXp5amNYNGtuamZUWjY2a05hNW1WditmbGlMYkl2RnhNNlVvZlA2cm5LZkZOSHhUU095emZFT25zYTV6bitYTDF1aktoOXkzekhrY0VQNS9TTU5rd3NCNUx6NHYydjdXc0F2L3hqOVgwbGZnV3VycGY2K0k3TGQ0SzR4SjNtWUR0TXUrdlVqeitIV0E1MG9wSFhDWTBjQkR6VHU4ekdDTnIzWUg1SzhwekJaMGJqVmF0eTNwUEZSQ3JGam40RWRIejFHTkxlZUVpb2VRaldPOVdENWV0dGZrV3hSNkJsQitSOFlObUUxN3FVZCtYOFN6b1pOd1I3dlpqTDgwdXNZelgrZHRtWVV2bjZzWnFtZEV3cUE0Z2Rvb25TeWhDRlpnVmFySHdXSzhTV1VremRReTIwQmxqdTcvZkRISTR4VmFrN1BFS3ZPMGVmcTFJVGV3amZKTy9MdGhSb2NaU0hOYy9mVjgvcDVWRG5kQ0JYNGlCMlZHays2cUg2WFVtQytzV3RlTmkyTDk3QnVxUzE1WXU3VEFzUURxbktrTU82ekVPNXZmUHF2TUVFTEZkMG9zN1I1M1daNXZhZlV3OTlMRDlUaGtpanRTbkh5MUZwbzhtak5BNlRhNk1ETktETHpabW1PTWhNVmxQVng3SVY0bGFVUGdqdWJiOXhYNjR2TmZvaDNpOVZkaEN0TWZJSlRpUEV4MWorY09VYzdGZlhrendoc21RT1BWU29FOXFkczFGNFBvOVhFZHJlSk45Q0NHRDNUY0FBb20wV3h1WDZDZFpyYksrRGVtSzhNQnJXNWhDV3gwbTFRVGthQlB4MDJVTG05T3kyR0xFbWR6WVd2dSt1VXo4a2I5SnorSEJJcHVSbzkwQmRhN1dXaFZWOHZPZjRkbHN6bzJFdGdGOUpRNlR5d2tMYm55K3hSZHYzeVRsNElKclNUNHhHNzhNWm1HWEk3cllPNGhhOGxJblN0U21DWGxHTTY5eWhPM3pldC9NbWQ4bkRIRmI1dnZyVFV2OVJOVDc2QS9TS3RPM1RJV3pZaXZaMHRScmtESnVnOHA2bGJSblRhNm9ucGZYSUtWNW1kMWpYd0Q4S3JjMGcveUZYbjcvZlRoQ0ZaS3R1ZjNFR1RSSzhzTWVqY1hZZktNNVk1ayttZU1ZRkRJRXMvd0laU3F0dWo4dHpEb2lPcDRXbVB5VHRZM2xob2ZJbzJ1c2JydUlUN3JZaVZUNEN4MGRjTzlSWFR2eStSUXpubWNGTEcxb3J6dklLbTdRZWZHbDQ2eWJWVzhxdzFrcGlRSlhyd2t2cTVFdHFLYlB2ZDJrL2c1MDE4enF6Y1FuRzgwWUg3UHJaWVQ5aDVUeXVjdXpnaytPT1IrUno3Y3gxeStya3B4cm13U0phYUEwcE5Ia0hZdDhRQ3lCK01jZHFrOXJ2WEZ2RFVoMkU5ZHdZWFB5N3E5ZkdueDRUL1B2bmQ1MVhLMzlTWEtWYW50ZFBxSjFQZXpTUjNnMTVIODFNazBlY0thNURsYWNZZXVYMGVxUnRjYXh2RythYTVXMDlucktlWitSOTNWWlpTeUlITGxKYmYwS2NwbkwrMXcrb3RhK0FzWDlTSHRneHRmZHNiRWxwVmNydk9qWWZySG90L2tsOG8xSmUySSt2eldjNFZXazk0c3J5N3BlRm5OTnVhMmsyUmo3V29RWjhjd2w2Zi9sM1ZJNXJIeTBiajhLcnUxeDgrNmphL1gxN21jODEyMm9KUFdFNWVOSnc5TGoxTGl3anF1empTenliY3ZsWHJaYi9GSm8vTm0vc0VyWDltWjlIazVGZkd0KzRjUDVZcFRVc3hKcXE2eWVWY3BpT3lTTTd0U2FnZlRzZFovbGdyQmFMck1zTFRHOXJhWHB4WlBDZEdiNlAxQWFsdUFRRlhMZENyajdmV2VUMFE4N3dDWFlUWUZ0djVTQ2xPaWZORzZreS8xUHp5VTZRNGFIMitlSzVQVWRoQSt5eEQvcmJPQlU1L3l5c1IwNHZsWXE2T2RHTFRMSHpYRTBuL1VINVpjZXZZNlRKV3YyeElkVlA0ZVd2bm1kMlVleUEzNWZYVjhvNysxSFlBcWZ4aU1yNVp4ZkhHcWhpQnpGNy9UVyttMkhuM1VFTzF5bDhiTHcxUm1tZkgvQnhNcnllYVJYKzlScjVhRWZtdzFiQ05EOGpMKzJvV0ZjYUo4WTIza0l0d1lGN2hmeTBLalpGZHBiNTlWTGxJN3BQVm1Md1RmOFNzdWJZV09LeDhWZkF4SkE1OVBVb1gwMzFuSUFUYWtDMjg4MU8yZmZKZHQ1Ykhwc3o2K3VDUE9wWHBMbFlGZk92VHNwYk96WGY3L2d6ZkZUKzJzNWNCUTJaSHZKME9jdjMyNjFEazF3L1UreHNpUDV4Vnpudkw4K1htVDhCditkRkg0NWZoaTZ6ZnZNbjBPUHI1ck14ZXkrSE5jUGtzc1ZMRUkvU2xGWmtORkI1VHZ1eGVUeVY4dG9JRmo3b3FnZjNzejdWNVJJTXpXNWxySkREZVFqWVBtdjBrVnJxWjk4UjcySFBiZmxXYUI4a21wT2ZyOStRcmtsLzhlYlNTbjVuN0swMGorRElPR1BXSzMxWGJTcU5tOEU1eWZlRHpPd2RhVkdhTjBSNnJNOUlUVHYxVjJjeGNvYXQvS3lMbmNScWsvZ3QxY2tURFhLemVoVHIvZmZlUDRhbklsWEszZDNsUjJhNXM2TWN6MHRqVVNuR1RJcHZVUW4vUE91YnZaVXI4TUtXMHRNemwvck9TbmhlZFRtZ3k4MEhtT2VSMkdaajl0ejRFTCtBMm42OFBnM1RRM1ZMbEJaNVdpMnQ3OXJxbTVyVjN3Q0crRWFYMDE1NDIvMVlmMmNNVnREcnhwVjhsYnQ4TDUyTmRaZjVFZmZZZkF0TnNaQUo2ODV3S1puczdaUmg0VkxzU3NDM2pMYjZsbEsvUVByK3JPNFYrajZNbXFDLzNoWGliQmZDdUd3aVRSNGRpeHY4VlpPbFdVNG1Oaks2NWtMQUJmSE1SYThqTFF4UjJtUzlBdGxaWG4ycGxyUFBkRWJRN2JHdGxmWm9Wbm5ITVR5TDlMU1RtMDFMZE9DZHZ6RjlRNjlZck8vYngrTXRQaHNOckdmT3R2SXhNa3pGYlYyODF4MHREV3pqbHZxL3E5V3VINWY3TTF3YU11Y1kzcWhLVE94M2pBdGV5bzljeU9YS1k5QVdzYmR5T2xDbFBBYW9VYTVnQTFmRmpqamU3ajIySHZreUdCSUVZeFBiRWxiMy9qUWZsVHhNTkZJN2w4ZjFpSFhJcjJuNnZVNDZmcUV2VFNyanErWHNKSnJjcVlDNTh0dnUwVnhYV2l1c2w2cnltdE9VMC9aSzV4SDQ1eVd2RTFtUXQxUFlzNVdxakFLYWR3MzViQmE3aitnRWxmalJibHpJMW9iUXlDalVQQTFCVDF0eDNSeVFmcVRNNWtTbUtHR2JpTmEwVmNvdGZEYTZtSTZrNUQ4MDM0SXplU2t4T1ZMN2RhSy9VZG9hSSs4ekkzU2dETUgzVEhDVytsRFB6R0xWVmZ3N0ZITjBveW9hdG1leTNqOXlrMks0cXJ0eWIyazhwa285OUkvMFQ1SXpjWW9jTy9IY2tSclpWYlU0OHRhNXkvc0M4Rm96WEpuUEJzL0ZlRC9OcE9XWTNWWmtnLzR1eGF4WDJqRitPNW9QOWgvSW02djc2MUkvd2JIK3BVN2FzMzZiYnBETjhyV1RZajlqaUwzbGZFMGxQQ1RGNnllOXVrai84aEsvdzkvYlY5VHRMNjNqZTFTTmpZWlVMOVNFZUFKbmliUW1STDdPYkYraTU0UnBYa0pxaTVSaC9iWVNvOUZDcGo4S0s5UVRPaW8vUksrYis5NTV4blJINjVVYnV2aHBhc2lkSnRUVUZlMTl2RzhMZTl6YTZMSzEwT1NIR09vcHNOeHdid09yMkRNN0hEQzVsZllZVC9Qb3h3YS9oanBTbzlFRE94anlodDFXSDNnalh0TktmRkNJZGVnWGlmbGQ1aGZFKzQ3dGQ1Sy9NNE9hRDgwVGtuTDhtQ056ZTNua0c1NDBHMWVJd3c3RzlKdFhWWEp2VzV6cXJVdnpQWTZ2cFJoR3Vpd3RUclFCS3RKUytnN1NDNXJtQUdIWm84dERLcStzVFU4VUdvYmJlalpFaEF3ZjY0eHB2bENvNFQwUVVkMGVRKzBRcjhzalpMclgwSk5kQngrM01OZmtKdVFhcUlEbGlPcTlyclNndmhXa3RWbVB3cXl2YWlYOXhmdEVhUmw2ZEg5UTVjbWkxeUUxaUFZZkk0WlZhSHNkMUcvY1QxVitIZUx4OGZuWEZBMXFsbzBMNTVrYWN1ZjZFZXZMalZIdzFiMU5obzlxRmIwMjF1WG12U1kzZlV1Yzd1K0ZmcVl1ZkV4ZjdaK2FBOXZBY3FCMVdwNHlmUmJMWkVORzlSeWVBNm5URnEzRVlOamwzZ09XRlJIdHVWdXR0cUtZSXhkcGNpY2hkVmlmUUZhYi9JVFFjb2Z3dElIYmF2VkVMVFM4VHRSckIzZ1A2aXF0NFRMOFdhVjkxaFNuZm1FN0tsWVZKMGR2UFc1WUtaK0lDNDNaR2htZVZkYy9COVA3aDFmUkYvSGMrdlJicHNmay8veGdHeTgyK0JFNnlXOG1Dek9xci9STlhvaFVaWVEweURub1RkVnhLeUMxYVlLWDRpdncxMVBWa3dLOVl0eWU4VHNUeXp1WEN3Mlh5TzBKN3pnMHp3dmI5MDZ2aTNYcDZaVHFSZ2pxSmZ5Ulk3U0IzOVBjc1FyNVJKVXdsa0dtWnQ5YnJiNG13REpKdTcyMFhCVkNUUngraGh4aWlLKzhwbndWK3FPN3dydW1WbGRLSUIrOEdHZjB6YVQxelJTbHhYanlNSDNnaFlYaFNjK2dXeldHbktiMEZyMDc2Sk5ON0lneHphRWw5MGlUMmV3RDFBdUxuYnJlM2prMjBCWDE3VGhWNkVpUytuMFNDNW5pOXkxVVpRUjVwNnJTeXVPdis0eEdUWDRZYU5WcVNsK2ZWMkhhN282UTZXRmI3VHFRK2J2WVJweWhqcmtQOSsxNmMrQkdzVElPUG54NS9MU1U2M2V4N04zRjl2TnQvSFhjZkhxYTNjNEhtK0I5LzdtTzc1bTlTczZ4eURuMkhiVzczZHRqY3ZCK3NJOFRzTVFtT3JiTlpDczRoZDg5dGV0Vjl2bEJWWVliU1hTd2ZQYjFOdlR6MkVEZXBOSnZnaitEOU1QRk5qdWNBN0R0aXJUSWJMeG5YWlRnckpHNm9xTHVpbVV5dGRHbTBDdERYR0g3L2xrbjJEbGdUMm04VkFjWlhVa3VVcjFWR1RWcERpM3c0RmZJTzRiK1FCWXZKTnBwTnNGRDd2bXBJWkp2MUVRdXhHZEZ5K3cvNk5GdkFiNUNaMk0ycktYcFZjRDdwcm1sT2JzbDNRK1dSNkI1UW1TSVFnUHpLdFh2TDYwRzFjdTZ3MURqcjdGOXlqQnBxOUNNWXlhdHJxNDhWTTlacm9TckNuU1BOS1cvZVUxNjEyUlk2eGpidkdyRzc3RXRzODI3VndZLzJneElIUkhXUGNPMGRvdllQZmllMXVSdWx1STZGZW8yc25FSW54YUZtWmtRKzh3ZXQxeGJ3V2Y4dm5JTlVxWlhFQjFhNVRzTHZPZXFqT0plZDdUc2lYMUUvUTVBVHhlV0J6dHdNeVJzeTIwMGVZMVU4TU8xbGxwR2U3dldsK0JzVk5kRjhyVlhpMHByZEV3Y2VxdHUyeXpOQnlyTGZjdU5NMjdOTkZsekxIa050dEJMMnJxdS9KNHQyNWEvWDFWYk44SzNSblZzRjM1MVd6YklZaXhycFhvZ0o1d3pVSUxWNEJGWlgxQ2MvZnZ4VXlXNWU1cU5RZmRJRkdhUFlzZlY1SFUxMzNmVys0bWNQNjhUVFU3WjV4UHQ5LzIrNk5aU3UxczdxaWRGMEg5djZ4eWtHQ3A1K2hwZkh6TlhSVmRHZ2RHQWZJNDYxQzJLcTdTdXpoaHZuN0hqYUdwckRhZjNsWHdteDJCUG52L01DNXRSMFJ5RDlQMnBXRk5OZkpDdy9uekhCMTBSOG1QeWU3SXEwQ1RCMk9zdkxYRmFiVDI2ZmM0QUdlYzRadUpnT3ZBR1NIaktZK29yM0tldzExMS82cldkUUZYdUE1T1hJczF0WXZseXI4cDlaSFR2dzhybnJxMTZGQk52NXppOXo5ZlQrL2JzU0wvVWZmS3IrcVhNcnVSaVhYT0NiYXdUOVM5TDdrZTZQSHlnc2NXRkJqaVR6V1ZCL3lHeWU2SEppTlpzajViVitudFF1MGQwb0Y0TzlDejhuRnhmQUZaa0drdlVhSHgvdnkzM0lMWDZsZXFSVTUvcUwrRkhMY2laTDIzQkhEd0x4c09ZMDVuZHB6U2F0MThTenRwcDgwbjFmMzBaUjh0dnljTi90UCtWK2tSUHFta2tjYUpjL1FtTDdRQXZZNzdYRmZTYnlMQzlSa3VkbHhaVnNFaDc3VmFDMzhIMHpRSEI2R2U5M0IySWdTbTlxZUZKQ0d5Y2F2ZzIvL1dkL2xqZktjUWp4M0tUOE1GVE1LazZtRjgyK3daaS9DNnpkMHpDbjZkWUh6SWFKdE5SS0srOXkvdEZxK3czc2p4cFFmS2kwN2dyNXAvYnZEeFc1UmhSZnB2S2lsL1JGemJnVm90dlhOd2FTQ0hUdHluLzR3cThjb0NFLzMxb2c1OHMvSko4ZXQrLy9ZK21XYkJseDZMa2FLS1VuSlJucEF5Uk9YT1FDdkhSbG1OMGg4dWVPSFJNdng5cUtZWUY4QzhzaHdrK0g0a0xWUEtGUU4xZklXN0xjdmlHanVHeHVxUE9qUForcVd0akRuTE1CbTdyY3hiWHBmZFdxNitIMnRjcStqNCtrNVlvSlhnZEZOY3g1SzVqRGFROERjNWlSWW5XZzg5cThxU3N4NEFySUU1aVdETjNOcnRvdmhqeEpSN0V4TTMwZFdGV3FSZjJvUjdMKytVenI4cHJ3SUdyME1Ndjdva3B4dXVIVEs1eW5NbnFjM0w1OWxxS0NRcC81L05GS3VVMW1MNFU0YlB4Slc5TGVHeWMyYlR2cWxPcTg3TjhsK20zeC9xMHo1RjU5Wk1aL0YxNDNpZlh2cFRMUHEvdkVvekJMOTBoTWtSMVFYV1NLamJGMWpxQi83cGhOUG96d0IyaFdOY3NIOXJnUjZoM2h6WUd2M1lzVVpxVjRUNVk4aHAwUHJJZTNGSVRKK1M3NjlrWS9hVDE2YWw5NitoaVo1UE9QK2RIL1RJbTE1bk5sUFBKVnYrdWRFOVgyM1lKd3o0RC8yVkc2NndlbU14NXJBeVhodGlwbC9aeVlqWWwvUTQ0RCtOYjRkdjQxcytONFJPYjhpN0lmN01xRDU4MVpVaS90MVd3TjR1eXM1eUhQM1ZYMCtKNlNzajA3OFBEdEZTMHR3MGV6ZFQ2MERIRU5kU1NaRDFFT3h1VEd3V21KM0FhUDgzcWoya3VGZm5tNnJGTGRuYm90eElhKzF3WGVtMHJGKzgxNFp0NjQ0SWR2dFRsMGZNRDM0a01naVZCMXE0OE5sUlkyMkljWlJhVzFGQm5XTlB1bGw2V3JFamVSQ3F6Vm1sdUJ1VXhXVDVRUm1jVit5LzlPRG9FZlcrR0Z2UjhnUCtqM0xiSjh5MHNrL3M5TERzMXBVZjhKd1creU95YTJRczZ6ZXpqZmZ0UUJYKy9Yb0s5VkNYZkZXVC9aai9Xd001NkxzZmtVM3lCanVuM0lYWnNwckpHV0tnOHMvTkdqc2xITkRlY1ltUzByNmNTNUhPdER1TnVkekg5VXF4UGhxL1JYcEVZZDRibkFENE5xRjNwU2d2dFVNL3FTdGpjYVg3ME1ldkI4RG15WE5NTU81MWhrS2R6M3FmN1Y0ME5xSEovYWZvamRCaUhiUmQyTkgydWdLdVUzNnRjcjZmQ2ZxMHFZRVBBbUltbWpEalRhMEpkSk10OTZuVkoveU9qd1hJNVI0ZHQ3eU5pY2tTV3RPcGxtQkF2WXlFZ0oxZFlMdWQ3TlJvODRQY1VhNTdrblpoVEpia2thUzF0Ukh3Y0hYeGVab2FNV085RW9oK1IrR3FKcm54RVBKanNHWWZuZm1TK3RLaktLTElVNkJYMGJEVFNPQzNLajVtclJjNzFEaURudEt4bk4rZ2ZkMnZIYkl3WXp5aldCMlk0MmVYK21TMDhxUHRONzh0RmNJcEVMU3pMcTkyQnJ3bDFJQWZ3SkNoT1pOWVhpY1JEQ1Q2VDZRbEw0NkVjLy9NbDdoZWpWU2swM1h5dHZSWVNHNkJEOEZnWUhzWGhYc0dWYWoyTzZtRlUyUjQvUHljRmFwYnVwTVQwaE1NMmVHVjdzQVcxenREanFEdEN4MkpUUEVLOXM1V1F2UGJySW0wUUxJUkNIRm9YTzd3MnB0ank0akJRNWFaZnF2c0FsaEdwLy9pZDk5WVVPNGtscnBzVHZzT1g4Zm5mcGNaZWxmdVJkbXFkdmRkeERXeWZ2S0M1dEU5ZFF4ZUZqVFp1YlZSWlExWjNSckQ1Yjh0d2VMSHNnejdxV1c0KzRVa1AwbXlZMXI5UldrNE1Yc2pGbElCSHBlOWpldXR2VGJmUTAveDRQVzNDbnR1bnA2WFlnWnhqajJrZldtd0h1UlZyY1F2WWp1VzRMTlh4bWdIWDJDbkYvZHhSMDhxZW96YkZnNnIwNjBZWFBaSWFWSUx6c1FkVHBsS092dGxvSVRWcFlodC9hWEhTd2lTOGhOSjBaMldLMkI1N3dEcnI3NHpod1pONjlPRWoxV3VQckczVUhLTXJJWk5MTWF6MjBHZUduNUhKcU91Rm1lR0FsUGZSY0ZzdTVpRldTUitIcXJSWkpiZUQ5aWF2YnZlUisxOWdGckxlVTZvbitlcmUrUitISlZpRng2Vzk1QS8wWHQ0Ukw2c2JEY0FxYU5FYXlJWXVTb3V0ZWhib3E2RXF3ems5SStSZFRBYVFuaFJRdnozaHBXZURiODRPOU80TGpJWTVOYkNkbnZhSHkzSjRRWTg3b0t2bU1FcG5ZRWNxQnpENkt0bjd0RC9qM2pPOXZ3L2t3YjZ3UmYyZjNDTjJObnFTMXRWL09VM203WitQcE96dDh3WjllSHJkWWROc2pKREIrci9pT1NiWFU0bEhkZjFnZkFLZjV3blpjNi9qWXg1c0VCek96YUNkOXZua0RYN05RWCtaTHFuUE9OeS84dS9iVHhieXBvN3ZKZnRWbFRtVXc2ZGJrTDlUZS9wQm10MWZzdWQvM1dpTUhPUGtIcktqcFNWMkl0YnJWRk9jWjZNcnpUSTdQY1dWb0xGRVlXRjBaMkRMa3J6dUN0aWZTamtHOSt2MU44VjBuZXMxdXFuZVA3OFMvdlFSdmFPcTl1czJaTWt4RzFJQ3ZQcFFYMjdJSFp3YzZ0bGFvSTFENzh6M0lUN1FQN0JTckxPUzduMk9qdE8xSE9KN3RQYlNlNm4rVnRFLzhMcmZjc2h2dnpjdUVQZTZ3NVZXc0VmMmpFUDdFMnVmQTlJbmdQTEdsTDgvYnY4dXVhWW5iWXlHbEtpRkh1cXRqU1YyNnBaeS82SFhqWVgyOUk4L3J2NTY4KzhyWC9mc3E1c3JjMjVGN3plNjdjZnpoZmZPRGY2UC9UdDZsK2dldW5welplbXhmblZ6TlJqWDQ3YlhXZWxTQm55TWxYSmRscTR0RVN2cmFHbjQ5d3Q5NDJ3R0hsb09HdXE2N2NXaDRUMTg2TjBOT1R4eFErb2preGM0MHh1aWtTaDV1dHdreWRqVE1OYVVrUU1BbU1DMFd5U1JZVHU0anBWV2Y1UVkvRHJTbEY2czhkSmk0SUVCNkZveWlqUlJTc2k3YzNQc3FxdkJjMjh6ZUw3OXdob25mblZiSDFRb2N1bHpobksvc0wwT3d1TmFjbjJoeTUrK2dDRUM3Mno1cGlkdzV1ZGd1bjBQR3l1YkcvM1dUdWhBME1pWGFGTWJZaGlOZWJUQW15bW40M0QzK0hkNno4cm9Tb2txcno3MHV0bnpURUhEU3EvV2tDSlY2Uld1NDJkTmZyZ0VRczBYRG9CVEtnTlhwWE5rVEFldnlWcVYxeXRkdkZ2VDkyOVVyQnpMZDltaEU0V1ZKamRia3pzazMzUFFMQzFXQ3dMMXBaS1RmVnV1SVFJMkxKUVJDUHlCMjJwbHpZd0tlemsxR3RZQ1FDQS9SN1RCTmdpckw5dEdzU3FQY2dxVEZHblFKRkxDeWs1Q2pFVXBLUWFYRGlzeHF0SUtENEhiVm0xVzlDQzErdWs0TGhSdWhFYW0zS1Y3Z2VkSWl5MGRwbGd3MEZ0OGdQSGVzb0k0Qm9MQ0RLS2RncmhERzVuNzkxT1RkNWFXdko2UnRjVy9RY0hkczhGYkMxMEpzVEZJOXhrYTRDenAzQ0NvYlJKUUZVakFWZVVWQlV5YWtJVG1YY0tDT0RZU1RRYW1OYlhrSmpqR05MNFoydUE4cDRib3p1VGkxcEFCdld2ZXB3ODkwYWxiM2RibXEvdHBxZkdvUHZDaWF6TnBoa1lpUEJzOEYxdVlUM1JuUzVVWEZnQW83MHZZdU4wTStCR3lQQ2thTklhaGxuQ082UTBETER6VXhvZ3p2Y2tTNysxQUptdGgrQ1RaZitCeHMxNGo0MFBtZnNhK1c0R2o1L3dGRFZRdE1yNkQ1MWtoTUhzSFcrOENIWkNBS2V6UmVDUU5KMkNFMFhsblRTQUpiY0ExdUE1Qm9aMUs2b1FXbUxIQ05WMXVlaFRJR2h0Sm51a0pNUU5DTXJ6Unl1RFJnaGxHTEJnT0JYNGVSNXBQczRhTDRNRGM3WlI1NERzTEFzRGNSNzJ1dE5KSXNIL252V1A1R3Q4ZmEvTDZzN3BQOGJ6alNQQlRibnJHSnBqcTNWSGQ3TjUvR0NTQ3J5c1BtZnpod2NIQkdSNnEyMk5NUjAyc0xMZ1dBS0hkTHpWbzZyRmFtanp5QjNJblVYa250RVRwMmVwaS9pRTRwamlMZ2Q0QVdJL0lOa04rZUFhbFFybVBkY3lUZHlUOUhEWlNXbHR5N2hnSFNHdGppdEx6UzZYcEVCL21IdkV6T1lObXRkVmthd1hKRjFpQkgwTWhKMVpPOG1CTHlPNjJsaWEvTzduS0VqL1JvR3R6UjNQR0NzWWo3RUd6UG1tTUVrM3V4SGk5cWp0Rk1qazRVdUI4UDFvZ0h6ZzRUN3ZrVDcrQmpTUjg3d01Vc09vSENod3JCL3F4TVFXS2FHZDFwRU8xYmZCQ0hkT0pxdHhtOHhVN002MmJTMHFRcjdGaGwvTGxzbmtmR1VCN3h2c3o0YVZuMHlzQmtuMDUvOC81WjNNMFJnRk1IMWlqK2lML0VJY0VqTXVEd2hWVTdpam92ZllhbElPQnZQejJJU1NHa2NRV3p2QkdFUUJqa2U5UGl6WXBZQU0wMVRTOXBtTmNDSGplRW9XVkxnOGZURS95ZEdWNnBJTjR0RFJGOUR6cDlwSG1vZXZjdnRVMXVlbmdzMkdtMXdRdksrSW56NVU1QTdCZXJ5cFNSR1hDdE9jUDY1YmNSd08zZHdFdzhvcmdnQytOT2lKVGxUNnZqYkZNaUJkWTN4eEFVNXoxek53VWphbHRJR096TVNKMlExWGVkSmM5aytlOVJWNUxnY2NvdUFkeFdFVUZPOE1RaFdkVlhzUDEvY2F3RldqNGZNamN5dXJ1YTY1ZmhiWnlZR0Q3SEdjdno0R2UybEdUUEpEQ2NHbDRXcWcxcEVUYnc0Y0pzTmoxVkZlR0cwcytudyt6Y1M2VVdFQ0JXL3FQUkYrZUhKbHNnalptUTBJbUluWlRJZW1NQXEza204Ulpjbk5tMENRbmVPNDVLa3RjcWx2ZFd4YlFvSUQ1bCtFdGtKeDViR09FREJRcC9aWkJtelcxb1B5Z1RZQ01jbno4YjhvUFVLektGcHAwcGNqb2xBRjk3MnIrd1RrYUx6MVk4anBpc3BNVjNabDR6SFpydytRbktmN2Q1M0F1THo0NmNnMzNCemZGSnJLZ3FXNVUrVHR6T3VoWFRSazFqRVovdnBjWFp1UHYrOWFLZ1lqMDNQWXd6M3lRMTZHcURQdVR3OEg5YW1lam9nUDFaYkU1SkpXQ2pUNVFwSVhPTjVjV2Z4MXJIa0tHT05wOGRVbHdkbWV3VU93azFwM2dWZGVKOFI2T3ZtbHVMdWhGN1VyUUpaWFdpdnJMV01MRVFwYy9MZUU5Ylc2cFBaYzBjeWdVdk5NZ0pHMCtNcGllSGhTMXhQMGdEanYwbC90SnNtSzhqd0l3YzQ3T3A3NFdCcm8xbGFUK2ZSN0FWeE9sUkNmSkNtRHJIbkF3NDNFeXVReGdLQk5tYTU1TG8vUjhqNzZxWlkwV2ozUjBId1pGZUprc1EvMEZpZVZOWWt0dXpnMVBhQmd1eC94cUgyakM3UzVkZ1RmRjYxTjRnVHk1eXpkOWJpVkd3OEc2WlZyQVlmRk9xUEpUQ25UVGlnQ1FBTXZHbk4rVCtuaFhCNUpjc0QzNXJMZkpIa0podkRJcU5EMHFBN212YlAveGE4NXNqSkE1Ry9aSG5mNnhDYjJmMlR3ZTZ1aHU0aGVBWEdrUjJBZ0IwSlZIZmVGcFFMNEMwQklGRVFHQVlkREptc1JYSjM1YUFBZzJMYVJqUUhHVGJuOXA3OVVoZjNaeURaeXY2Nk1iMjVCdm9rMXRoR2U5Y2M5OWRUOHRkVkhZV0ovRGxkRUFmMGpTNnc2WEtoOXZodkwwd3lBUmdHNisrcTJsNlQrVU5BQWxnTXNFWUdXWWFQSUlmSTFxQ2dMQ2dQMnUvMzR5cVBSOUYrSXBwT0NBMjNYT2RpWER3TDFKeTlYazlkTHdyTHd2ZTB1dm9PQng0UHNUSWtOTXdiVVlrUGkrWXBzZHlTM2x1dVlsMW4wM0wyOFJYVlYrS0s1ZkY1SzhhTEZrNFhkTzlYTSs3dHk2bW8yUlkzVWwvTzZQVHc5QklSam9CYjRiQjNQWG43N1hrVDJQdDJPQXZhVDFnT1dtcG93Q1RZSGs5WWpJdTZaUGlyd0FOUGRSazdIZUx6eWJpUUE4RkpLQWVHNXBlQWpQRjVwd0dmSURUWmp2YzRiWFh4cDh2QmxNUXhKdm8vcjBZSnlQMTdGdkkrL0o4ZG1ZellQYW8zaU9yaUZLQmZtdUtjN0tmQVlRMyt1ZTJHLzIyZzZKM3pWYWpzcFBJdXJYajJpTUxPeTFuUStxTEQxaE9hQjZhMlFvOFFhQXA4R2ZmQ2YwUEloZHVJUHVNRFJFYWFIeTB1emJ1Ty9oYzYrTis4SVhVdUMyTHN6QkU1S3Y3aTFYS0NRUUtmalRKcGphalNHQ1pyM0txUGtWRXJyNkM3eTJUNFg3aVQ5OUgzaVIyWkJpUSs0azlpT0pXZElHSUVtYVpJeGxMdCtQTkxrK3RSdlJ0TS9lbnpUbk9pUUxjOEtnRVgvc3RVY1JCUU5hVUIxSWVOcml6VHNhSzNBRzJhdHB1bTYweVNGTk1vYTRnY3AzdUJSc09XMmE1MkNaVnRjS1RjTHFVMVZlSTlPbmNkVkpjL25ZYUNIVDYyQTZVckJOVVlqZmlOSzEyZTE5Z05oVXUrWGE0OXNnRDZEMFpYd2I0RFZSZU5EVEhFc1VFZ1dLbDdCOE5VTW85UHg4UzRIeSt4Q0QrWUwxRGltbDQ2V0pvTGhuaHZlbFVNQ0t2Kzg1bUE3bFBJQmdpNjNoaDE0M1J6K1B3UlN2bXlXaVoxVmVDM2thSVdDTEk0ZkdIRDVzeHdBc21ZdFZwWS9wbzlBYzBFalhwWmMyZWVtSmExTDg2Y2NmbVl6UDdYZWUvcWRQU2gxQVhUQk5ETnlXOEtURUgzdWtlVkQ1dnQvbEdnTFF4R2N6YWMwMVdWcVI4dzNGWmxGUDdIT3NjU3ZFaExwOXBQTENRdVdoWWZiVUlnV0hVM1VNNE56UVpCWDBkZ0tLVmtqSUc0eGJEdWJuRm8ycFR6ems2OTNSNWxIc1BFTnM1bHk2YVBSRGpYZnFKaWRFcWp5Y3czNlBiLyszOS9uMnk1Wi8ra1B2YzVIWEdBeVl6bTE5Tkhud240WldkL1lCNndlNk1ncFZ2aE9kZXFaSmpDQ2I1MVpEeGVsazFtODlKQzE4blRZTWc3MElEYmYxMFU1dVoyeHVBNjlneTFYWTQ0Nm5ZUjFBTE93eDdDVnJ6ajV3YjVlbUp6bGFGMzNJZzdya2FOUEhPcjNCbTZUd2dWMlgwUVp5SEY3TWUvOStQNUM0azBpYnJlZjNCTm5kVmtKelBKNW9mT3FKSlB4S0gybmlyOUNic2NMSnZrRE8vZDJPZmIxYi9TaGV6Yzd4Rms4bVB1UXVKNUFrN1IxOG1kSXd2U2Nyd3IwdDQ5V1lOelZoenJUNGNXV0s2eWI1T3lzQ252alNBbXl2TE5HWUpSUWRtS3RHQ3dkSDBKUnpzRjlXdDJETTJRaHBXSS9aQW5GZ01wdWNUVUp6U29NVU10cjB2OS9HL1R0TnRoSlM4UEs3N2VYdWRkbFpPSXh0V3A1YkdYd1Q0cHRwNDJPU005Tmt0c2pZRTl3ZnY3OXBFNjNOeUJPU1IxSFl6WitKckNYelFNSUt5ekZOaWNsL0grdnVPRzM2ZzNuRm9iMisvNXZ0TlJRYms4TEN1M1N0Z0o4VFVHYkhNVVFTQzlaRmdkdE9tTjNoSXd0SWNkYzZJbllwako4REpSd3VEUVZBdXBIV3huWlFiNm94SHI1L0w4ZWFiSVhFanlkdGdPZmY3dHJEMWJadHh4bGpCMndBcWt1UnB1b2R3ZE9VMGJNdVNodWxRUktaYlNqR2x5THJNL2UvUFkvU2FIY05lNDUxYW5senh4bFNmUmR3Q0piTGkrSDQ5bDhudmErTjlmbWhvL0lPOEpDZDc2SDYzZjFqUlZtZkpicWVxdC9Ga0NQVkhRVmszenVSNWtKUkFHdEtuMzRQTFNMMnNDemNrWE55b0NuN1E1cS9RY2VJVlJrdExMRVRHcVRaQkFDaTA0SWhXSitCMi9xcUtlYlVZcmx1UHVqenVSd2ZJbGVLT1Q3YmVqd1VIOVFmQWVodk9ERjRZV2pKdzJBWDc4ZG5qZHBycnRIQSt1aHMra1ZFQzdYUlI1ai8wejJtVGZuN1Q2UjRxYzhaL3ZESkVvVzZLcStOKzAwclZzWXpBa0IwVzRrdmhJYW5MVS9sQ1QzdkRwcFBtLzRESk9WcnNqU0R0WVo4dVNib3RZYUlZbDNCOW55Uk42aWV3Qm5lQTliSDNiSjlsSEtGaHRBMFJGdzdtSC9yb3RCSW04b3IvY1JvOUJhOU81WjNXZFRkeUw1bHV0M2g4dzlyakdtNmI5YjdTTWQ4K0hZdkgwLzNSUGNFMStTRWhvcjVEOVl2UGw4VG1kN29JOE1iSVJNSkVCL1NsUDVHNFRuSHZ2MnA1eTdkSTVnM2k4MHBFckxrbHo3NFBYcFZ2ckRmd1hiUndHMzFEUSthN202MDhXMDhVT2kzdTF6NjdRWGdkMTVnNXpEQmUydklFdVlIVGRZYzZjQStQUm84aDFSUG1Oa1RqZGd3TzJVdDVwUEVGZ0o3YWZlNW1wa2U4cXlPOEd3MCtva21ENGtQbWhOSWNVSW4ydHlMblBWbFBKdCtjMi9YRmMvVzJUS1grY1pvZzAvcXR5aWVJL0pOTGVGcFRPMVFFY3N0clY2RlB6N0lUVll3dGVVN0ZCSUdVcXJ6RWpMQmw1RTFtU2RnbGRmVFViY2ZhdjdvTTFzemZQWkozaGxyNnZ6QVFEdEl2RG5KR2ticW1EZkluWVVxVzhqMDcvZnpVQ2xuT3l0RHNJTksrR2ZoVzdETmkyMHliVno4WFdsZzNqa0tEVmw2SXJuRHpXY3NoeFdlQURla2U5K05DODk5VTY1ZEtrcytzV2FyQXlXTmo3dFBVclFleWltdHJBYlBPM1gwSCtZYkk3NndMZDVMOG91WGhyakdlNDlwWjJ2L1FZK0NQR2ZERzRaR3lsLzdtekthbXZCU0d0ZEpmVW5RMUd5OTFCS1M1MFpvZ3E1emppYnkvRG5qM3dkOEljQ3JwTDVaWHkrTHNZVFVObzVWWlJya2FDTTAvR0ZkbFp2UDJuZzIvUUt4K0hodHlSS0hlWUNtdE9wNk53YWQ5dHU0VCsyRXZrRDNrcnUvL1hYMHBPSGo3YlpPazhrZDF1Q2k2SGY2VWdhTW5PMTNxbXR0REZGb1pNMjJwUVFhTHdKUW43RHNpUnF5a2xiSzF3L1pSNU03QkdkM040OHUxYVVoZnFYSzY2Y3NGenZWZXo0eVh6OCttOFB4OWFMbmM4YjlJOUdGWHNSNkFKenhlclZIaHo3MG5wMWpVbC8zK2w2czVnKzErRTVpZUdpaE5RcjM3NjREeXErSHpEbW1QL3ZRRTBsZXVJVnRKZmVXNjVNQ1d0SllKWmVuRG5aT216Vkp2Y3MxWFNIbjdvaHpqTWRPL1ZrNThCOEV3RW1zdVRlQUNpTjhMUUY3N3c3ZEhUeTdudVRyQ3VRVGsyK3VZenRvdGVzTWg1aytRV01Wb3BCZ3V3YnJWUnFQTmxhM1Q4OVBqaVk4YVdQSjZ6cUpWUUQ5WTk1TTVUaTJveWFWOWd2eTcwL2VLd3FPMGQyYUo4bGJxV3pIN1BCZE1CQ0taYTg3UkZsRFhjMWpjampIRzZpdUJhQW5iTThPMkN3QTZzaVp4TDhXSHVDclU5WEh1bFN4T1FTSm9XRGVDdWNKNG5tNlBFUUtUOGZ0Q0lFbWR5SkxkSm8yMGNHV2h0djUzOTZzdVh5Z1FDeXlMTldmN3RnOEJNeERaNVk4Y1ovR0JMRDFMRDU4QWQrMEtRb2JTN1FTVGJsZm51MzdJZzNXWFUwR3Z6QUFha0dNUUxrdDVkZVdmRTFqWHhCN0RWVitrc1k5b1ZGaVkrVGpjN0EzempYT3krT2hBMFhRYmt0NW1LeGVOTVZTb2FsZS8xa1hFWUNWYUI2S2pCMkFQcER6U2tFQURzaUROZ0VPYTMzRFBFbnJGbVBENVRITU5IWUpRQTlmMmpQTVh3aHZBRDZIbmpWSm9PQmtyU2M4dnRJQVhXOWppWjNZN0FnYkl1dEdHOElMMU9rWDkzWXpmTDVkL1NCWlRzNHJwWGVTSTF0cHY4cmpHeVEvRmU1aE9YRlA3VlpnQVFnSytxQk5SaHpqdVlRRzE0NjFEZEx6a3RZbUVMOFFPeHNMdm9PQTVtcStGUFZFZWs1SnJzSFNFQUU0dks2TEhRYmNBYlY0V2xlS05KQUI2NlhWdUY4VVlxaHN6MUpBdVZaRitpMk5tekE2T3hRL3FjckxtTDgyb3l2cVN6d1FBMTlYalpPZXJSZThBT1JUTCttejlWNnVYd2xQU21WZm1zZXlnMjVKUERhblV6eXJpclRSeHRmZzU4YzB4SUJNU0pORTRrL3JkZE82Wjd4dUVHdlB4VlRUTlRBYjByUEsweVlialI3TmpZcERBS1pwVjZhZGkvTW9GcXRqNTEvaFI5aitnUHZBSjY2ME1COGo0RFVKMkI0L2x6ZWxlL2xMOHlVU0Z4S2xldjRja05yUjlZeldmem9wTUJMVUo0dzRBL1NtZFdRMHJNMWdGLzFtL0cwZi9aYnJVaDNJVGRub1VKT0o3bFNTR3o4N2dwN1NQSjBYdE5Nb2pQMmtpUjNJMjlmYVZGZXE1bWZBK21aZGw0ZU8wYjBNL3pFOWFXVTBocUVsQ29sTmJKUXE5REhidFRhNzdSTWhMc2dMVXFjTnVrb0tsanUrbms0OGFhVVN1d1JpUlpyU1dwbzg1R2MxU2UwRzFxMHpXY1I0Smx0Zk03bU5CekttbGVIOGtIMXJLYU9scEJBZ0tKWW5VT0tuMnVJWEFtY0JXQm5zOVg2YmgrOXdsaWc4V2ZSZE9UL1YwbEpHK0F3Z2JBZFBpQzluUm5UcU5aVi9vMDlqVXZ1ZVdBU29HUHhWZXFjZTdzajVlRDFaMWU1REl4QUxtcHJnKysvVGRXZmYxUk5ISVluWlBXUjgvSE93TGN2U2J3YWVVUll2TE5wUStOa1piV3dPUGloNjdqbE5SUFZlZHhpd3hqeU1GN0JhSHl2RFA4aDhWMTFteSt5WEs0dythRHhvckNsYXFDbW4yRmNyYURCczhzSWl6ZWxwME1ib0hZRXpRUitYbmtpRHFlR1Q2VW04TGt1TlEzcUsva1BpUlZnbnBMWHhGUGlMN3NWZTNZQUEyblZDQzJMaHhGNWgzL04xK3ptZjdRSG1KNzNqZFJVNGc3QjJzeGV4L3lLTlVIa29yVWpld21TL2pnVTJlaDlaSGtJV3E0MkQrTlgxbHowNXFaWWVPVWFnejYxM3oxSGdaMm1wTnJqTytuVmRHVVhhdUllUEVXWlpIekpYYVkrNHhuMHAxTnJwOVRoMUJaQmVVcTRsZG53ejZYM29kU0lYUGdmVjZYTVUvaVNEdm5HL3VyZWJyMlB5bkNhUFFtem1HZUxFWlNtOUJHZTduMml5bG1qS01PZzlCOVBlOC8wcW13dGc0dUg3UC9ZOENMUGlNVjNERXhxRFJ5M291U3Q4enhLZXcrd2o2UXQwekxvbWM1RG1EQzdONTJCcU05ZWhCNkVGUEthUmtuSTNjc25SZ08vR3g4eEpJU1R3T3p5eU5mQWUxRW93eThESDFsTHUzUUZla3k1YTdYM1c3M0JRR295ZjlZdlBQbzB6bDVWZENKbjFDUW1RNzhvZDRWNHh6ZDZIMUhOWUU4QWQ5R2R1RWJ0OGF6NTRIWkkrcEdqdm1nOThpNHhtY00wZGZRUUlCbVc0dEpUK3M2YlVDL1BGZThyZUNmdVQvMDY2WGtxRHdaczRPOUxNbUpyTHZtMEc3emM5eVJ2TEQzU2ZjK2FFWHk5K3U0Y1dLci9tTkZGcUdlSnFpNmJTNzQ4dGVWM1g4ZDZRMU8rdE1UcVJRYkZBeVRkZi82dm5ibjJqSjNsWUpkRHhtZmljc1FYR3hoVDgzeTQ3QS9pWTR5TU01NE9tWXVmS1ZEMnl0dmY1ZGN6dklWYXgyL2s5THB6WGx0b1loWmFIVlZiU295czlKNis5MTU2VjZQTG93V2pjMDcyZTR2bXU4QmcybnR2bjI2alg3amZ3V01NMlBpOXduU3VPUWNKNEQ3eXcwRHprMC9ubGVqZmpQWXBjZ0xFaC9HZWpZN1dsM2NOang3b00vR1QxTk1iamcxc3ZJZjNzOFZySDFsTnhUUjNUc3lDa2hzKzVuUUNQNlZPKzFpSm5Hc0lIZE4ybCtHQUs4eGptRUdteWhReHZKRkpjUm5pV2pFWFRrZnlIbEE2ZnBEeTk5cGRFaldodTZIY24ySHhRZWVuYjF1L1BxcngrWnZ5VllNRTNsOVpkazhNMHJpaDFQSTluZzE4dnpSbjBsNEU1VUpQSVpUU1pyc1V1Mm5OUG96MFF0ZjU5bnIrNEJab1owLzNMZU9HcVVBWUJ2SkRKbHQ3TTVzSHR4N0RZaE9MNTd2dW1oMllUVVdEcmNwM1NGdkFiUW5zV1hxZlBEM2hOUUhZTWxjSVlwSnptanBiWlUvclNNdWdGU3N2U1FxZDdhZkxPMHZRZjRHeEFmd3U4WGwxWWM4QXl4M1BTRkVKVFN2RmRkVlhwKzVveWd2bktqYWpBeHg0SS9ZQjZSczRpaEk3eVBISHpXOUZZY2hLTlNZYVg5aHI1cVhUMjlUZW1zelFsV0dtYWFYcDNkLzFnaUowRk16MmZjaW0xU3Jzdi9FNjBPV3lmUkp1eUxrTmZNekxYRkFzODFZdnBPL0swUnZYVy9EdTYvYVVoUzNWZGxEZ3N1M3Z0UHFmVHZldDM0NEw4ZmhvelhaYWVnVVkvMURxdEpaT1ROdWdqZDhsdktJT3gzcjVRR2xwSStnMkN5ekVrYVVVYVVodWpwZWxPVjc4VlRaNm1EOTVCMmxtN1ZVdzdTMjZEKytkUjhHWDhVM1hEOWREOXJYam9DNWVhUnRMWG5sUmVTRXhJT3lxa0VCajM4c2o2UW0wYVE1UjhUVzdPUmhRRG1xd3J2SWVsRk1GdkFLZWljRmIrM0J1TkZ0MVhzaWFtSjgwc2VZZ2V0MzVYK1U2a2tqMHdzUDFsTmtaZmpjYm9xeVd2b3g3aUJEd1BsUmNpbzlFbnNGendiZFQyOGFrcmp0a3g3ZGJIM0hvUldmcFpMYXhoUmp2RE9qNTMrVGxiSXFvYmxJWW5uclRRSUMyTXBHUUNYSjQ0UkJxVW92d1N0SnJjdDM5dldqWHBIaWc4NGRtVzNFelQrK1ZOWndacDM4VFBnVFJlV21oM0ZDT2M2RkF3YjUyVWxTemdON0NsSlVFcHJLMndvcnlhZm44ZmFWM3BXWnRzL2U0TkhVTWNrdTlKK3BHcURPdVBubEIvOUtYSWFQY3RJbHVHUzBNVUVnS1pCTHlPOVBzWTkybFlxcFhLeHB6ZnhLV3l0RkdneFV4UEpDRXlYb0xTakY3UkRnb3RjVTNvYTVhbWZydjJ1RVhLYXNhL2lwMDlTV1g4L1dNdnBjK3YzVmVnVDlBaEtDUTExYm14UEZMNU9EUThrKzVsSnU4TXd0c2lyRitUT2F5alJ3aFBvRHFaZTIvMXBMd1d6Wk1VYmVwWDJnNTNIYlN0N0FZdG5WSTRvZWR6VmdYNnV0NUhYOURyYWx4cVEwL0J0VTVjMHRDM25zRHVYdjlVbTRmU1U1UHFJOU9lYjRJY3YzZFRYZkw2VjlFbDh6NDhleHZ1Qi9PZEdUMXZzenYzUlMvSG5NNjVzMlNTei9ra0g3bi9WZHE5V2Q0UHFiUjdFU3VQZlVJck43V1pTRWxER2lvYmlaSnZlcDBaRFp0bEpYbmN5bjJpb1pRdFgrUDBnRDY3ZlorWHY4Nzg2aSsvOWFVT25GKzdMQlRUc29xMFZ3aDlFVGwrb0FUeWNkWVpqbWc2bUNaS2RValZUWG9WZElyWkhwMkNwRnRwU2ovRVBPS0FicEdtM2xOWWhLbldCZjhkcEhkODZkNDJoK09mNjB2STZSYnIrK1IxemhXUjNWeG91SGhOVzZEcjBSS3ZFTzhsOEZHT0U0cnIyRWswWHFvWGZOWHQ3WDNLZk9CNS9ydDlIY0xUTHN3bDBKVmgzZUN0UkpXNUoxT1JIT0J0NGlTNGIxODNNVi9KaGJBakNFVTJSc2hzejZaZklMMTFRc09SZUM4aDlZN3VaVE5MYWVFRTE1S0hjMDBaR2YyTzhBVGxHWklBL1ZCTnJNOUNPSHEyNHl6czBtMzZIMjN5cnEyUVh5dExmK2xVMFkzdlZ1ZnBIS3pVR0o4cGFmV1QvZnFFTmwrWFpwZG05LzU4ZlRqUCs3dmJjS0F2L0EzYjEzZnJFTWZUSSsweEhDZWFNdVNNN29PZ3RGbmErTWpzK2R3Qk9uMTVsbmJhaW43OEVlYTFuYWFRUzdkUnF2aGxIKy9PNHJlUFdVbVpZM1pia1M2bmZRNDNPbzlXcGlqTmZxNC83RGJWWWU2ZjcxNUZWellhcll2ejJ4YzZTNUduYml5NXpzclFRSzlOUy9zNElkMkgxSjVMUms5S293OHBITFJWQmJhZER2c2l2TFJ2NUZhTWQzdHV2ZEs1cVVwclpYUlJvUVNHOUtnY3BiNlJRK2Robnc1a3lVMmEwaW5OdG1QQlc3N0Z6N3Q5aTduenpGT29OanczZ040NWMvMzhGcmFwb1N5K0lIZTZSZHRsMU41cHIrZExpQ2hzMm1nRHFYbSt0RGhyWHJOd3FmcjNVenhPVCt6NEt1YTEvckU4bzNjeEhlMFhrbXZKL2ZnL1M2NFZ5ell6K1ZiNEhRa0pTWVhtb093OExmK1Q5cFd6TnMyZVIreW5wN1NWRGNlZ1d6ZEt1eThjcE51cU9ocWZiNFBVZjZHckhUcHpEMjdwbWR0b3lxaU9iVGlGWHdQRTNubTh3QW90MFZsYUNxU1NndDhOY3BDMmVkWkJ1L1grb04yYTUyY1Y5NCtXYm1VbGJvWG5uckdkUzB0Vy9UWHRyWHNmbXd4Nkc5dXNValJUT0FIV1RlR2hGMkJpZVoySStnNHIyYkdzNUdGTGh6bkV5KzlLZVhtRGxnaHdRc1AwVUYxVGhtZkptYXdFS3UxNTcrYnQ1QXIrb2ZXKytEZjA3MVNHeVBUUU5pK3NFTmNCZnlRcDQvOWxkS3hacW1OOWJmOTZmcUlxTVVkcWk4SzZmaG5mQnJyY2ZDYnBzVXhYSUpBSUNqOWNtbjRmeTJhSURaN0hJK0tQcERVUzhUbVcrVjR1Q0pYZ1ZxSGZmVEh5aXZTN04xWStBRmhCckN1dDBjK2w0ZWxQb1dHSXdUV2d2Q0NtWTJ3c0JzVkl4ekN5bU1jQytKSzhjZ250YTZFaHJyK1orSDVsUk9mZUVzNzJuMVkvSTdCdnVaUnh2S2RQbG9lV0JrdmJUdzdUdk9sTEVmR3pIK1Q1N1FxNUFiUi9PNU5yOXdmaVYzMG16MUlZaW9JT1hOam5ZcG8zeWZkOVdkNkI3UjlEN0lTRzJ4cExrM1ZuTzkyYnliZkRldlhrUEwwYTRDc21Qemxtb1A1V3N1QWdwSWUwWXRBdFpzK3ZINkszREVxaldqeHBQWFRQNHJlZlgwQ2QvU3I2d2NaOERacTRqSTExVEZ5UndrSGs0SUNJcndQZ3kwWlBtaWZWVmQ1Qk9jaW5RN3J5QVY4MGhkcnJWbzVGcm9mSlJXam5XWldId1UrT2MxOW5jZTc3UnBhSE1iMlk3MDRsUGVBdmJaOVh6OEdrOUtMeUhYeE9uK2g4RHRIRVJsZENkSnE4elB1N1NPbXp3bytXRnQrTURCN2lrdlQ5NTlsTG1pZzBERys5Sk5DeXJaV205S2JNTjM2OHIybDZsa3g4WUJBVHl2MnZJeGRmaHdlK1RpeTllbzRtZ3dzbGZFTVNhRnRoRFIzVUFUMjBTRXYxZ2QvMFQvSGR2TWh2Mmo1WG1xS0ZGN0hUb0ZSd1NFcGRqL1FCZkIyZnhaZkhERjdSNG9WRTUzK2xXcDhITHVQTkpQK1kxRVk1UmQyQXRPLzRiUEJOVDVkWnZ0QUlhVjZITTdvamRsNmc5VERkMndEYXpQeUUyTXArbU0wK1p6WU95bXpYVW9iTk0reVp2ZkNmaDNndWhkek02Wm1ueEVPSzcyZDBwalF3N1F5UjJSZ2VQc3QrL3I2VDRoN0YzTVFHNk43STlJZFBodHk1UHZUOUZCYjIyRE9aM0xjdmN5WVo1Q240V09pNkVhaVNmdjBYaW5IVWgzK2ZHRWNWSFNydnM5OCtOK2ZvM2Y4eWVQQUpuS2RqdmVRZlQyWmpoT1hTNXR6WVluYk9JT2NxZ1JMekU4NzhDNGpvM2ZNbisraExpelBYTmRKbExyVGF1WHh2Z0dDSXlmdkJ4amxTUDN3K0wzL2hRV3IxQWJwWTZYQ2FBbmtNcmoxTzg5aCtsVHd4THBkemMzMDUrZHBIcG5LSjNJVzRpa3dsOEJNcGZOTTJyYVZ3RTlsZW5HMDcwM2MxS3R2T3lmMTVmcGZXNUc3MmdVQU5TUXUxTWZzbDhnMi92am9kL1VMeGJjOEp6Y1pvcVRYNmppRUphMHZ1TEN3UlJkcDR1aG84ejdnQlFGTlJXaFRYYU5CdUpVWkRxaE5ZdHNQMHFEU0dFRC9WdXNNbjFaZWVkVjZxSCtEZmxXT2dkaU1tYzFET3pPVjZ2cjhNTDZUdEt0SjR6Yyt0WitSenRRNmIxL0FCWFNaLzZ4Z2V5TnBuSEtDNXJUMDRON2JJL0pWUFdHZVVxdVN2OXVwbjFzdzhqQjhEQXRzbG9tZVZ0SzUxckhaS1g4aGtjRDMrTHlObitVdm1BQlhyWmtaSTVWRU03VTEvUUczM0MwaGptbk55TU0rQlFpaVRWaFZtVlRyaExrRW5KSGI5QU8ydU5ia1QvMEkyMCt2UXhBLzBNV2RRYnhLdnlVMHN4K3FtSnpuR1lUL3owaFNseFNrMkVJc05hM0puWS9EWElmNzNMa2gwbXEvd2xPNDVKNEM5b1hYTzB2dklHTVN1b0hOb0NrOXBuV0RWL1AwZWZ5WmQreFNTREtueU1NaTNtNkh3a2d6YThKZmhmVjh6T2srRzdWK3BGcVZVdHVZZ1VXK0RDaENxZTJCVG9VYjZpY0lEYnJEOWNRQkNkVlZTUXdqdjNwSzNYOEF2NWRlL1hQMzE1MTl2cnN6QWYzS25WemYvdnRKREYvL0hYc2R6L1hZK2phNXUvbm4xOXUzY2pnSzB0UCt3MTdvWEl2c1Bqdi80cnY2dS9vNjc0VDgybTQwckdFT1BkUlRBSUl2UTBtTzc1OGYyZkttanE1c3JQcnI2NjgzMm9EcEN3ZW90Q29MUTBNM1oyN2s5ZGFONG51UUdiM3o2MUd4ZS9mbm15dlgwcVgxMWM3VjE2WDBjQkNoNnY5SHRHOHRlMnVodDAvNW9mckFhT3QrMCtQODNjblMrK2VFbS81dHQ2eCt1NngvTkovMlRMdGo2QjVQalB3Z04reU52V2grYlQ1OCtHdnFUOFZRMzZoK2ZtczNHMDhkbTQvcGovZXJObFJ0RkMzdCtkWFBseEhGNDgvNTlObzFyN3ZwajQrck5WUkRhY3owTzV2anI1M2FJWEZPUHJtNjR2OTVjUmZaODZacDJoSytrUzNUMWo5cTN3UFhqcUJZN2RzMVl1Q2grNi9vMWVyMm14L0I3Rk91K0JiODcranlPM3RWR2RvaDAwNjV0TFVOdDVjWk9UYTg1UVJUWGROK3FoY0U4ZnZmZE4vVlFOMXpreHE0ZDNYejNhN1czTmRlNnFabjJQSDdyNmI0K3RlZjQxeG9aLzZiMjc3a2RCamUxNzFlQjZSYStraXcybWNYM3F6YzFYL2ZzNGpodmFrdDdIcm1CZjFPcnYrUGUxZjhpQTg5dDNYSjlPNHB1YXY5ZTJZWVRCTFBvcHZiUFAvL0t6UVlGQzh2WFkzZHB2dzJuWjgybk1OTE9HWkZYaG1neGRmMjNoajczZFA4dFBIYk9lM2NNZCtEbEpuTE5tUk1zSXZzdEk1cnpQdnJGY0FkZVByY3RON3JJZTRzakhYZ2xjbU1iSWU4aUw5MGU2OEJyN1hWc3ozMGR2WTFzYzI3SDBUbXYzUjdyd0d1WCtnTEZid2s3dmNnbjd4eHd4d1JXd1h5R0F0M0tIM1RQZHBFYjJmcmNkTTZaUW02WWcvdHN6RzNUMGVQek5wZ09zdU5GVjIrdWJGODNrRzFkM2NUemhmMW1pOUhHdGhjaVBTYWM5dUNkaXpuYXhjc2IvRWRCd0hMSzAzMzN5WTdpcTV1cnQyL2ZmdmYvVVJzSGk3bHAzOVEydXYwK2ZjOTd4dHFoeS81M1h3OWRpVTE2eVgzM1o2NXYzZFNHdW1kSG9XN2EzMzNQam5WTGozWFlJdkxCRzkxK3k0YkJ2K3ErSDhSNjdBWSsyY2hhemJHUjl5NXkzbU1SakNmeE5neVFheVkzdFpsdGg5LzlneFBVUS9mZzNNYmt6YmVtR1N6OGVPOEU5ZEJsUDhDWHdLOStQRjk0SmU5bjlIcUpTZVFQMC9FenFiUlZGV2VTMzYvaVRIS1hEczRtL2RjbHBwTU9kdHJLYk0vbEg3Vkh4NjZaZ1IvUEE0VHNlZTNKUlNpcXVYNHRkdHlvTmdZV0NGb0dWbEdvVUs4UkJyV1lBK20rMi85RitPSHlMM2xMaDMzRnZXN0RoTy8xc0hTYjMxS3Q3T0IycDgvVG0rSGRtTy85Q0VWdlc5UGJvK3J0Wk16ZlMxano5NnI2WHBuQ3QxZmpPM3RhSldyZlliM3YzTGRYVXY0T2EzL25MMEFGRlhDdkRuanUyOHNVd1FPYTRMbXZMbGNIRCtpRDU3NjhYQ2tzMHdyUG5VRkYxYkNnRys1V0RzK2R5VUVOY1plS2VQN083OVVUdi92ZnI4NVVpNzdobjZMWTltTXBRQXZQYmlQZDlRNXBSNm52WXEvQU9rR3ppMExiaER0MTA3U2o2RDZ3Yk14S1I3WnV5WE0zdHIvNnB2MG52czZlWitQTzdYOHQ3Q2htZjlacVVSek05YWw5VStORXQyUnA4SCtlZ3JsM29mWHhiTXZWZi9WRnFaZXVDdDdpQTFyRjNORE5kL29pZG9LNXV5RWEwT3hUOU00TjN1ZjBEYlNJWW5zK0NwQjlrSkx5a3Z5N1AxK2cxSFdqaDY0NER4WWgvdDUwTW13eDM3bkJuK3hEMllmWC9wa2ZqRjVlMm5NRFgwSnVGTCtwcmZRWUg5a1EvK2ZQMmo5cWdZOFNQSlZhK21SU00vSHUxbnpidGlKeTR4bks3YVZXS3FmejdsdWliQnFIMXlpOTcwMk4vZFAxc1VKbUhscXpQMSsrOFB2Vjk2c2Q0NmVVdnozYTFJNTNqR0l2YlQrTzZLcnNHSTVjM3hyS25OdDZiTE45ZkRtb2JubHVoSGVBOHFuOHl1OTR4MUpIcnFYSHJqK2xLbHhCdTQrMm5nQUQ5NmIyejhLK2xGUGIwV1pKRzVzakp0V2tRM3RPUHduL3JjY2dqbjN5OTNTdSsvRzdWeWE4dDlrTHYvdjZkRHEzcHpEc2FJRnNZZ2hrbzQxdFBQRmd6cGpQMjVxSGwyQ2dHemJLR0ZLdHRwTmszN1BCN2JkeDhEYXp5N0J4RWM4WGRxbTBlN21TTFJlc056ZXF6UU5rWTlQT1h0cnpKSDEveHExZmZSWFRvL1pERC9MVWp0L1VDb2ZtVGMyeWtSM2JmNTcvL3ZTbDc2TllqeGZiNzk1N1JzTXcyc1hDMHcyZjIwczN5cDIvblIrVGZzVVBsR2VZbkZ4L1dsbXN2YzAwQUV4L0kvdUpTSFM2R0FmZWoyL2JRV1dIWldpME1KNHgzNkNrdGR1M2doZjBoY1ByQXM2SGY5UjZtQndRY3YxcFRmZHJURTJuR3hiVjJxUFAwWnY4NTBSZzJLY2NtM2xZb25lMVd6OGhCeFlZSGtUUEluS00zYWhtLzJ2aExuVmsrM0V0RHZCN0tmOTVpMGZ5MzczcUJtZHVrTXZ1WitFVFR0ckl2S3Z1Tlp4MUYxN0l2RnB6OFpPUkcveUVsU3g0R1MvaFovd1J5MWdRMHErNG9vWDMvSXpGeFZ6UHNYVVVPeWV1YnFsZFF0dTRWWE4rNTBYNXY3OWZwV0x1KzlYTlA3OWZtVUV3dDF5L3NOaFhmNzc1ZmxYUUtNbTloWEVMTjlFYmtLMUg3QkpJUlBMejFJNi9YNzM1Zm9VVlQvZ0g2Sjdmci83ODY1ZFp5WEsvL1dXWE1YdmZqMXJITTFXTTBwWGNUNHM3RnZBRTh6a01vbmc2dHlOOWJqcnVjcWRSQXovOW8zWmJDNUh1MStaMkdNempxS2JYNW5hc3U3NXQxZkRVb3ppWVU2bnRCTWpDMTMxN1ZhT3orSjhJSnYrTzduTitubXdDLzBMdlREK2M0bG0rS1dxSGhEVkZmNzRwbUpWLzdSZ3I4eEsvTXdQdnhUanM0aEVqZ3VmM0hmbi9RUmpGYzl0R3VoRzljLzJ0MGVHV044UlRUQ094eEpEYytZNHpOb3BOL2szT0o1NnE0M1FDdWI5emJzdmNyOWpVV3VrSkhzVFI0NFc3VTk4dUdMVDdMSW5TQTNLdVRDdzlJY2Z4bUl0WVBTV3I5ZWRKdnRsTExNYlJTM0Q0dzlsVjNiTDIyR1E3YVlTa3hoMHdONDk0YTRoTlFudDEwTm55d2pBODdYMkdiczRXWWF4SHM3TnM2VDArTWhwQzJlblYyakhLRHNtM1kxQWkwVjV4ekYwT01EMTBkNjBQMmZYWGV5MHpLLytzL2FNV0J6WFRzYzBaRVRpeFkyZEdweHZWNWd2ZkI5MjU1SkNlNkpjazc0K2NZSVd0WGFEUy80bHE1Q0lZdG5QYkRPWldUVi9FZ2FmSHJrbVhKdHBGd25zM2F3OFpFVGVscDRkc0huTmJ0MnBJbjAvdDJsSkhDenVxQlU4MVc1OGoxNTdYVW4vS0c1TE5FTlNJbkVhQnFTTWFpZDlMNmlkTmF2LytoWFlRSWh0bTdkaTFSV1RQby84aHpBcm1acURBbkVWdmFrL0J2RVpPWWxUTnFYVE9uQUxYTXQvVWlyTmJ1YkVUTEdMcVBGd2crdzJlY0ZMVDUzWXREQkN5clF0NHpLdk1EcGpTVzZBdnFxN2o2VVV1c29rUXg2dTJjbHpUcVlYendFQzJGOVZXOXR5dVJUYXp2blp5eTczbjFMUGp1V3Nlb1A4d3NQWlIveUt5TWQxNXRoZVFDT0VPRmJMU3d1QjN2RWZCbE5BSjNZRTBGY2UzMTNoajVyWU4yNEZwWmFQYlpCWTFGRXlqS3VHSEEyOCtFQXloZEF0LzFKNWMzNG9nZ1FocndIUHFuOGRUbXJtWVFtQm0yV0pVOG9KYWRvaUN4TU5jQkt0eEpKbnZwY1RZczV4R1NuL0ZVWjhEWTg4SVpTb0sxa3Z0K1Z2YnQwTEk3bmtObFlWeDdiZnArN1kwR010KzBoY28zcS9BV0c1a0JrdDduaHhnMit3TGtHdnVsVEN6aFdIUGZUdmVyZHhWVXVzT1pBSmViS0VPeEpsUlB0U2loK0c3N0pQd2k4ekFDd1BmOXVNYjRtRDlSeTJDa0UzTlNNaEJnK2Z4MmRiREVDVkE3Q1B3eEFZMUQ4dU1MTWlIbDhBS3pPajkzSDZ5NTVnYnZjL0ZxdDU1VnMxZWgwaDMvYWhtNjVnOXBSZmYvU0JOZEorc09PWWx4NFUyamhyNXlmVjE1RzZ3Q1ZvY2ZTOXZ2ckRHZkVuTi9EWFdxVVFWZjduWGwxVCtYK09ETGhKbXA1NENuVGhZb3plMU5DMHJVeWZlNE5OR00xZVdrTGtDdVExd00vRXpuR3pxSHkvSEx2YXFJNlRiNlMveDdYZ1Z6R2V1UDkwdlMrZzlrTERqMmhjMGlYOVJMOURGMUtlTDVKS2NiYnBWTkpUM1RPMjRRWDVoQ3o0MXBRK1o4YThhNmFxYStYU2tPNnVTNytWZ1VnOUx5NitTM1BPZlJqYjdNcCtPb0p1TGhKNnFKR01jRjhzN05XeTZPemZqNWJ0L2JIN0dEMS9rQ2dmMmRWYjR2SGovbVV0OGdkQmZsVVV1andCZWRtM1BwOW9mRWhPcXNuUS9uQzR2UUkrdkdEbXFzR1EvYUtGZWIza3U2TFVxVzY2WHpxdTNlWC9NVGkvVzVWWnhsK3ZzaEVVdDFtOWZ0UHoxMHV2OEkyZ3plOWRaYS9ucXVuUDE5TEJjOXZHbGw2OUMwbGp1N1gvSGhMd2pFeHBmbno1L2NvSmp4V0w3a3lSTVd2WVUwVktDdmE3c0YrTkJSbEphZUVBdU8zRWNzcklEZlAybTlxbk8vbzcxK2RTT3Y4R3Y1TDdEQldQQlBJWWlTUGk0a3hlQUR2UDNYSU9qeXZuUE9DdW5yRUJoMUYzcmtDdTF6NWJpK3JxeGF5M1NlMDg0Q0hvWVJqbnU4VG4xaEo1MElFcERPdHNxRlZzNkZqeThxWEd3a3ZGY2orMXBRc2VKazlDK3FZMXM0aTJvL2FNMmZoaTRzYzJTN2FFOEx2RHQybXJ1eGlRZXQ3VVZ1d3A3S2hBb1d6dzJTbjVCOFAvUWRxbFFoVEZydGZTajRZOEM5eHUrdkJ2UFl1NVJUNGc0MTAzN216MTNBMnRzbTRGdlJUZTFSbm8rQ0xvS0plaUI2OCtpbTlxVGppSzhZam9qZE5pNG1oa3NrRlVMWXNlZXI5eklyZ1ZMZXo1M0xidjJaZEs2R3czdkh1L0cvemUrRzBtOTl0My9mZnM2ZXN5bWF5N21icHkwQXorMjEzSHUwK2NML3pZYUJ2NG9DT0tiR3BSQXBkZWVJaXBBUGpTYkRiNzJqMXJndVhFdDhHdGZROXNmTys1VG5OMGIyYVlaZU9HM2VmRGtJanYzZ3BRTUZuN3NldlpucHFDU2ExbGdPL2NJTzB5NXhjVC9BOWl5bTlyUFFDM0xUME9mVDZQQzkrRUpnMTc4ZG12QytNTGJ0K21KKytQLzkvLy85dlh6L3cxdjcrL0czMjdiZC8vUHkzc0pOTm9mdTRIUlh0NGVMZ3prbW0rRHVUdDEvVDkyUS9DOGZBcWZCVU9QN0QvZUwvWDVlK1FhZVBIZXM2THJkNWJ4OGhHYXNQRld0Nno1SHpkQ1hhaS92SWU0NWQ2NkZLZnVEejdhTVE3MXB1Qng3T2pBRGN3MThNZkx1cE5kdDIrcEcvbGJhSWJQMitEcGFjZFN6SFhYZjR2cE1sakVmM0QxRjg5L3I0NnM5LzFxMThNbFdIL0ZoMngvK1lLeXlGRW9FRTd4bGhySnh1ck1BKzltKzBxdDl1VGF5R0lxNGM2TDMvVFl1VW1aNURzL1Exaktic3lMdXUycDVVVS8rMTk2ckw5UlhlQlRmZmZEbExCS250OG11Q2pXNS9FQ014dkR2Z0V1eVdpNjVybFRVbGhiTTNXL0Z1c3p1OWFzZWE2L2VFRWNlTjZpSGI5WW1CRFc0ejF4YTI1ZVhNMnBNWVhmaTl5ZEwxNTkwbDIwbU51UHp0eU9uQUJaTnpXdXVDTElYZHErSFVYa2sxNXpvcFRZMDVsK3lGOU9BV2RPbUFkK05yblVOSXB3QTlrcWVlNExPcXpSOUNjc1V1djNXd3o0QlZCQlNtSGg0cWJXckh2N3h2cHdYUnhxdndRRm1ZQlp4TGU1dTNTUlBiWHZJbE5IUUlSVWtHL1BTYmUrK2lqQklyZmpJanRLb3RqMnRvVXZUSEliY2pML1Ayc2VoRGUxZjk0T0JuL21MNUZRL0QzRTdmZWMyRHkrUnVIYjhVT0VIZVJGdys1QllpODg5SHp1TXBuUkxnRy9heUxoTGppTXJRK0JSSVBoWHN5UWd4TzF2VEJPUHJ2em05cS8venJkNDNTOC9uMStYdFZPMzlFK1RmdzhSVG8vMll0cTAwVW5ZQ1dWdXZqSWY5WGx2ZXJ5OWtMOVBYVG1YYk1teWhuRXdJOVNuMDNkZE95M2xqc25xaTM4dVl1RG5helYvUzBWdEdvNjFuNGRMY1M2UUlYSHVSK2gwT3lhekU5UmFVNll5RWxLRGRkc2ZMaVlWc1B4bjM1ZnRRYU9lNWxPczVjblhFNnJlVEdQVk9Vb0RoMjVHM3VBTjU5Q2lWMU9jVG1RTDNDODRsSXByK1VJNVNVWDlYOGQ1U1UvcTRzcUw5dCtpSmQ0YXdTSHp6Wm4wY0o3VDJGSmIycmZyNTdxaG1CWXZHNDJtcnArL2JIQmZXaDhzaHFXOWFscE5UOXluS0RyalRwbk52VG1CNTc3YUptTmE5NndoUSs4d1gzaXJwdVdvVE1wVkVsaDJwN21meFdtL3hDRktVTTNpdjdZN3pORHRtN1o4N2R3eG83VXJoaUtIUVB4L2VPOUhadmdQYVEvdk04RDl2NVhQL3V2ZnZZZm9KK0ovMVhPZmpubGpEMzNiL1p5NEVwdkNyZHZzYTQzNlJxUlZmbnJGMUgwWHI0MHhVL1BIWFdDdnI3MTNrUG82eWVINEk5WElNdEQ4VWRvai9tMGxOZFJId3ZUdmFqK3VCV2xxcVRNdllocy9WZWIyNlBOWmRyUDc2alBIWWh3bnFIUS9WY2QrMFhVc2IwWlJQc2lvcm1jb3YrcWN4ZFU1L2ovcW5QLzliVWQ0MnM3cUNzZFFBclA2VkJTaWhBdWs4UGZ6aU9FVjlHclR1MUNrRWZHWG5JNkNoMDluWldXcW1lN01renBtSy9TamNBSm9waThaa2N1azJ2WmZ1ekdMTWVRWkV5UkRJTjlLVk5lWU9WYWpFRHZNOXJuNHVxR2UzT1Z6di9xNW9wOXdOVmYvMThBQUFELy8wdldwM0E5aWcwQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2027-01-02T19:50:28Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798919429"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/chart-digest: VR6Q7W5E5LGFJZQMKSQPZBKRMGRZLUYLPPYVYXYO3XAAQN6XX2EQ
    zaentrum.io/values-checksum: 41412f4d791c30a338dcce4062928102
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "420"
  uid: 63bda423-30d2-4712-be87-f06f6ca1cabc
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2027-01-02T19:50:28Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "475"
  uid: b0aef658-7951-4247-92ff-1699f9af2bec
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: adf3bbb038df64bb9997e9ecd07d18d24d559a83e4a1e525c2c9b6328d570edc
  creationTimestamp: "2027-01-02T19:51:19Z"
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
    uid: 33070f5b-8f9f-4b91-8b45-3e6931b61242
  resourceVersion: "945"
  uid: 9de7bf4f-542b-4526-b85f-892285eff2e5
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 332020367b7e67692f68816628855d26d3380933a9094faf026eab21e8f1cd42
  creationTimestamp: "2027-01-02T19:51:30Z"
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
    uid: 17207cb5-ee53-4e07-8521-66daa9422ce0
  resourceVersion: "1110"
  uid: d1b73879-cdf6-4c91-915a-b9b373a5c907
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: b1b570f2-84fd-4974-9679-efed906af71e
    zaentrum.io/provenance: owned
    zaentrum.io/revision: LIXYXHQZNILS7PDS37BWUGB75Q
  creationTimestamp: "2027-01-02T19:51:17Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  resourceVersion: "940"
  uid: ab9107d5-fd24-482e-80f0-aaea6352679c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T19:51:18Z"
  labels:
    zaentrum.io/addon: example
  name: zaentrum-addon-example-generated
  namespace: zaentrum
  resourceVersion: "941"
  uid: 24b6744c-e7fd-45e2-bfec-c82e22a2195c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
  creationTimestamp: "2027-01-02T19:51:23Z"
  labels:
    zaentrum.io/addon: kept
    zaentrum.io/keep: "true"
  name: zaentrum-addon-kept-values-pj47sjvjyo
  namespace: zaentrum
  resourceVersion: "1085"
  uid: 0c1d04f4-6199-4bc8-b401-19d402ca69a0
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
    zaentrum.io/applied: dae184590c2034155445dbd086da9c62dd377091ffcca43d0acb7f6f64f33a6a
    zaentrum.io/owner: 33070f5b-8f9f-4b91-8b45-3e6931b61242/example-data
  creationTimestamp: "2027-01-02T19:51:19Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: example-data
  namespace: zaentrum
  resourceVersion: "963"
  uid: 30023496-6144-4fe4-bb0d-99788a88808f
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-30023496-6144-4fe4-bb0d-99788a88808f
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
    zaentrum.io/applied: d9ea860ca3c9e72afef39759dcf97b2dad3d241a7464991472423ef697fd677d
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2027-01-02T19:51:23Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: kept
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: kept
  name: kept
  namespace: zaentrum
  resourceVersion: "1086"
  uid: 919bad1e-05c1-4822-a9aa-f50c95f75d40
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-919bad1e-05c1-4822-a9aa-f50c95f75d40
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
  creationTimestamp: "2027-01-02T19:51:30Z"
  labels:
    zaentrum.io/addon: notes
    zaentrum.io/revision-values: "true"
  name: zaentrum-addon-notes-revision-3973c58c3e550669-0
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: notes
    uid: 17207cb5-ee53-4e07-8521-66daa9422ce0
  resourceVersion: "1118"
  uid: e90fb03c-f0d7-4b07-b204-a5f219eee96d
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  annotations:
    zaentrum.io/applied: 71c775abde5d85d552d77276b8224003ee5172682f40763648cc136df79b0958
  creationTimestamp: "2027-01-02T19:51:51Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102195151-5e1906
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
  resourceVersion: "1394"
  uid: a0da5148-254f-4723-8d18-9c2295e4b895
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
    zaentrum.io/applied: 6ed29b50928d1e0beaf1a53f334cfea67b61c3030e124c870d3ca70e58eab001
  creationTimestamp: "2027-01-02T19:51:52Z"
  generation: 1
  labels:
    zaentrum.io/backup-of: archived
  name: archived-20270102195151-5e1906
  namespace: zaentrum
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: archived
    uid: 0ac86a2d-5cf3-4f1b-ba57-07dba5fc5ec4
  resourceVersion: "1399"
  uid: 39e6389d-f6ec-453b-a32f-bb8568990463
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
  creationTimestamp: "2027-01-02T19:51:22Z"
  labels:
    fields.templates.zaentrum.io/0a93282e7c2f26d496fd: "true"
  name: shared
  namespace: zaentrum
  resourceVersion: "1019"
  uid: bc528c52-fd40-4ab1-a489-c2bf38f4efb3
