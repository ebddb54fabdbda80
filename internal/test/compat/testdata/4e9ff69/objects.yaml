---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: cert-manager
  resourceVersion: "746"
  uid: 85f0892a-b674-49ac-8c01-71863f87d177
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:26Z"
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
  lastTransitionTime: "2026-12-25T20:20:26Z"
  name: cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: cert-manager
  releaseNamespace: cert-manager
  usedBy:
  - request/zae-vault
  - request/zae-vault
  - zaentrum/gateway/llm
  - zaentrum/postgres/main
  - zaentrum/redis/cache
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: clickhouse-operator
  resourceVersion: "458"
  uid: 8af8a7a3-80ff-4c32-a1e8-de2f94f87fd9
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:16Z"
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
  lastTransitionTime: "2026-12-25T20:20:16Z"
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
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: cloudnative-pg
  resourceVersion: "735"
  uid: d80acb7b-cb96-4518-a84b-e8bad044396d
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:33Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  consumers: 1
  controller:
    image: registry.k8s.io/pause:3.10
    kind: Deployment
    name: cnpg
    namespace: cnpg-system
  evidence:
  - Helm release cnpg-system/cnpg (cloudnative-pg 0.1.0, revision 1, deployed) has
    both ownership marks
  - 1 of 11 CRDs exist
  - Deployment cnpg-system/cnpg has labels app.kubernetes.io/name=cloudnative-pg
  installedChartVersion: 0.1.0
  lastTransitionTime: "2026-12-25T20:20:33Z"
  name: cloudnative-pg
  prerequisites:
  - cert-manager
  provenance: owned
  ready: true
  reason: Ready
  releaseName: cnpg
  releaseNamespace: cnpg-system
  usedBy:
  - zaentrum/postgres/main
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Capability
metadata:
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: external-secrets
  resourceVersion: "853"
  uid: 13d95cd3-d852-4524-812f-6e958093b687
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:42Z"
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
  lastTransitionTime: "2026-12-25T20:20:42Z"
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
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: litellm-operator
  resourceVersion: "716"
  uid: 5751862b-5cba-4235-a520-f9c97e2d7ecb
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:33Z"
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
  lastTransitionTime: "2026-12-25T20:20:33Z"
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
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: redis-operator
  resourceVersion: "713"
  uid: a85fd6fc-58ac-466c-8553-9f8d7a0e6261
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:32Z"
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
  lastTransitionTime: "2026-12-25T20:20:32Z"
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
  creationTimestamp: "2026-12-25T20:20:16Z"
  generation: 1
  name: vault-config-operator
  resourceVersion: "846"
  uid: 02cb043c-8b27-4e04-99ff-97a44f9eebca
status:
  bundledChartVersion: 0.1.0
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:41Z"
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
  lastTransitionTime: "2026-12-25T20:20:41Z"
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
  creationTimestamp: "2026-12-25T20:20:34Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  resourceVersion: "738"
  uid: 6d9b7205-659e-4bd2-bfcd-7df41ecd502b
spec:
  capabilities:
  - vault-config-operator
  - external-secrets
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata:
  creationTimestamp: "2026-12-25T20:20:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: chat
  namespace: zaentrum
  resourceVersion: "530"
  uid: 7673ce47-948e-43db-b330-c1d343061736
spec:
  deletionPolicy: Delete
  gatewayRef:
    name: llm
  meilisearchRef:
    name: find
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: waiting for service gateway/llm
    observedGeneration: 1
    reason: WaitingForReference
    status: "False"
    type: Ready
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
  creationTimestamp: "2026-12-25T20:20:21Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: events
  namespace: zaentrum
  resourceVersion: "521"
  uid: e1cae2c3-f0d2-4f40-9db4-8cc3852817ae
spec:
  deletionPolicy: Delete
  external:
    secretName: missing
  mode: external
status:
  applied: {}
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: Secret missing not found
    observedGeneration: 1
    reason: SecretNotFound
    status: "False"
    type: Ready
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
  creationTimestamp: "2026-12-25T20:20:22Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: llm
  namespace: zaentrum
  resourceVersion: "850"
  uid: a023ac9d-47c6-457b-8207-c21dd7464f40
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
      uid: e9692d83-fb08-40c5-8b4f-bad7aa335df3
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 5
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-25T20:20:26Z"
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
    lastTransitionTime: "2026-12-25T20:20:33Z"
    name: litellm-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: litellm-operator
    releaseNamespace: litellm-operator-system
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:33Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: waiting for Secret llm-gateway-master-key
    observedGeneration: 1
    reason: WaitingForSecret
    status: "False"
    type: Ready
  datastore:
    mode: managed
    objectUID: e9692d83-fb08-40c5-8b4f-bad7aa335df3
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
  creationTimestamp: "2026-12-25T20:20:21Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: find
  namespace: zaentrum
  resourceVersion: "589"
  uid: 6fe106ce-52ce-4b68-913b-9e08e881d5a3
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
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:25Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:25Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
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
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-25T20:20:21Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: zaentrum
  resourceVersion: "873"
  uid: 3a6bc7f0-74c6-4cbc-aca1-2fff8b1146cc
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
      uid: 6fc72e9e-d003-4c52-9407-bd2b53e07db9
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
    lastTransitionTime: "2026-12-25T20:20:26Z"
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
    lastTransitionTime: "2026-12-25T20:20:33Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:33Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:35Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  datastore:
    mode: managed
    objectUID: 6fc72e9e-d003-4c52-9407-bd2b53e07db9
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
  creationTimestamp: "2026-12-25T20:20:21Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: cache
  namespace: zaentrum
  resourceVersion: "848"
  uid: 31de2ca6-bf91-4b7f-8293-7b90694dbed0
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
      uid: 7025be3e-0cd8-47a3-9d02-aa571fa59fc3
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
    lastTransitionTime: "2026-12-25T20:20:26Z"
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
    lastTransitionTime: "2026-12-25T20:20:32Z"
    name: redis-operator
    provenance: owned
    ready: true
    reason: Ready
    releaseName: redis-operator
    releaseNamespace: redis-operator
  conditions:
  - lastTransitionTime: "2026-12-25T20:20:32Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-25T20:20:22Z"
    message: 'RedisReplication/cache-redis-repl is not ready: waiting for StatefulSet
      cache-redis-repl'
    observedGeneration: 1
    reason: DatastoreNotReady
    status: "False"
    type: Ready
  datastore:
    mode: managed
    objectUID: 7025be3e-0cd8-47a3-9d02-aa571fa59fc3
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
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:28Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "687"
  uid: 1d2583c5-4896-463e-848c-fb0b48e1d9c4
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
  - lastTransitionTime: "2026-12-25T20:20:31Z"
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
    templates.zaentrum.io/ignore-fields: |-
      metadata.finalizers
      spec.roles[*].jwtTokens
    templates.zaentrum.io/instance: zaentrum/zae-argocd
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-argocd-acme
    zaentrum.io/applied: a66e959eda878a43e56fb16e3dea1c844a1612f0b8faa3f032a8c76c4542922e
  creationTimestamp: "2026-12-25T20:20:31Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1d2583c5-4896-463e-848c-fb0b48e1d9c4
    templates.zaentrum.io/strict: "true"
  name: zae-argocd-acme
  namespace: zaentrum
  resourceVersion: "720"
  uid: 8701710e-137f-43f9-8b9b-fce9a153b7ac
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
  - lastTransitionTime: "2026-12-25T20:20:33Z"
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
  creationTimestamp: "2026-12-25T20:20:34Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "866"
  uid: 84f7f465-452d-4065-b632-c1d03b754923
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
  - lastTransitionTime: "2026-12-25T20:20:43Z"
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
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme
    zaentrum.io/applied: 4192a9fa2373168dd14ecc2fa902a79883ca7b1d3aa5bc94f875ebf92336a42c
  creationTimestamp: "2026-12-25T20:20:43Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 84f7f465-452d-4065-b632-c1d03b754923
  name: zae-vault-acme
  namespace: zaentrum
  resourceVersion: "888"
  uid: 53233ac5-124f-43c2-bd1b-df5e1ac86099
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
  - lastTransitionTime: "2026-12-25T20:20:46Z"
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
    templates.zaentrum.io/instance: zaentrum/zae-vault
    templates.zaentrum.io/object: TemplateInstance/zaentrum/zae-vault-acme.eso
    zaentrum.io/applied: 8ee65d4c33047d5ddfad87d1e2e6793183288d9a1f3700044692c820c3bb8035
  creationTimestamp: "2026-12-25T20:20:43Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 84f7f465-452d-4065-b632-c1d03b754923
  name: zae-vault-acme.eso
  namespace: zaentrum
  resourceVersion: "874"
  uid: 33079dc1-ab40-4339-9560-5577bad0348a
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
  - lastTransitionTime: "2026-12-25T20:20:45Z"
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
  annotations:
    meta.helm.sh/release-name: zae-argocd
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:27Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd
  namespace: zaentrum
  resourceVersion: "625"
  uid: 2fecfa38-979a-4023-b876-994154035d89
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
  creationTimestamp: "2026-12-25T20:20:27Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-argocd-project
  namespace: zaentrum
  resourceVersion: "684"
  uid: 9ff805b7-f482-44af-8a80-fc54fbc89a28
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

    {{- /* Renders one AppProject. Empty lists are omitted: Argo CD drops them on write, which strict sync would deny. */}}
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
      - repositories, *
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
  creationTimestamp: "2026-12-25T20:20:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault
  namespace: zaentrum
  resourceVersion: "753"
  uid: 25e6fd62-2837-4bfd-9315-9fa2a3e275d4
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

    {{- /* The parent owns the data, so that it outlives a tenant's last namespace. */}}
    {{- range $name := append (keys $tenants) $settings.sharedNamespace }}
    ---
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: Namespace
    metadata:
      name: {{ quote $name }}
      namespace: {{ quote $settings.configNamespace }}
      annotations:
        templates.zaentrum.io/deletion-policy: {{ $settings.deletionPolicy }}
    spec:
      connection:
        address: {{ quote $settings.address }}
      authentication: {{ toJson $settings.authentication }}
      name: {{ quote $name }}
    ---
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: SecretEngineMount
    metadata:
      name: {{ $name }}-kv
      namespace: {{ quote $settings.configNamespace }}
      annotations:
        templates.zaentrum.io/deletion-policy: {{ $settings.deletionPolicy }}
    spec:
      connection:
        address: {{ quote $settings.address }}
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
      version: 0.1.0
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-core
  namespace: zaentrum
  resourceVersion: "865"
  uid: cf929796-de18-43b6-9757-d05cd90d032e
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:45639/charts
        version: 0.1.0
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
        configNamespace: zae-vault
        sharedNamespace: shared
        version: 0.1.0
      component: core
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  annotations:
    meta.helm.sh/release-name: zae-vault
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:34Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-vault-eso
  namespace: zaentrum
  resourceVersion: "867"
  uid: c24fef45-e3bb-4ff3-a2c7-fa4451db187b
spec:
  helm:
    chart:
      repository:
        name: vault-tenant
        url: oci://127.0.0.1:45639/charts
        version: 0.1.0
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
        configNamespace: zae-vault
        sharedNamespace: shared
        version: 0.1.0
      component: eso
  sync: revert
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata:
  creationTimestamp: "2026-12-25T20:20:21Z"
  generation: 1
  name: default
  namespace: zaentrum
  resourceVersion: "493"
  uid: a8097aac-0aff-48da-8a44-d19e97db1cff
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
  creationTimestamp: "2026-12-25T20:20:21Z"
  generation: 1
  name: acme
  resourceVersion: "494"
  uid: 23d58871-61cf-479d-b00c-6bed34e90667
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
  creationTimestamp: "2026-12-25T20:20:53Z"
  generation: 1
  name: example
  namespace: zaentrum
  resourceVersion: "973"
  uid: ba1a17ea-8fb2-4d42-885a-bb0ca1ad1c92
spec:
  addon: example
  proposed:
    chart:
      ref: oci://127.0.0.1:45639/charts/example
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
        ref: oci://127.0.0.1:45639/charts/example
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
  - createdAt: "2026-12-25T20:20:45Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-25T20:20:45Z"
    generated: true
    keys:
    - config.key
    name: zaentrum-addon-example-generated
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/request: AXwvUu7dKYk30fmPbgUmvhf-MHnw6DvoEWmVQBckjg4.2
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-2e25140a668002d551f79786ea97d3ea-afbfeaf0697e2ca3-01
  creationTimestamp: "2026-12-25T20:20:44Z"
  generation: 2
  name: example
  namespace: zaentrum
  resourceVersion: "968"
  uid: 5d7051fd-7a7a-4448-9ef7-3d127d48ec1f
spec:
  chart:
    ref: oci://127.0.0.1:45639/charts/example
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
  - lastTransitionTime: "2026-12-25T20:20:46Z"
    message: 9 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 2
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2026-12-25T20:20:51Z"
    message: 2 of 2 components are ready
    observedGeneration: 2
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - chart:
      digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
      ref: oci://127.0.0.1:45639/charts/example
      version: 1.2.0
    chartVersion: 1.2.0
    generation: 2
    installedAt: "2026-12-25T20:20:50Z"
    ready: true
    revision: 1
    valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-bind.postgres.main
      targetPath: database.url
      valuesKey: uri
  jobs:
  - finishTime: "2026-12-25T20:20:52Z"
    name: example-migrate
    run: b6959348304de5f4b35a6787f18ae881
    startTime: "2026-12-25T20:20:49Z"
    state: Complete
  lastAppliedChart:
    digest: sha256:d33ae1da5dab910f9d44afd68424ef05b4e35cc6a12bb1e4a7733d82901b7c27
    ref: oci://127.0.0.1:45639/charts/example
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
        ref: oci://127.0.0.1:45639/charts/example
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
    ref: oci://127.0.0.1:45639/charts/example
    version: 1.2.0
  valuesSecrets:
  - createdAt: "2026-12-25T20:20:45Z"
    keys:
    - database
    - host
    - password
    - port
    - type
    - uri
    - username
    name: zaentrum-addon-example-bind.postgres.main
  - createdAt: "2026-12-25T20:20:45Z"
    generated: true
    keys:
    - config.key
    name: zaentrum-addon-example-generated
  volumeClaims:
  - example-data
---
apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:03Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: Helm
  name: platform
  namespace: zaentrum
  resourceVersion: "373"
  uid: 949eecaf-8aaa-4107-aabd-b1114669ccc2
spec:
  hostname: 127.0.0.1:40405
  identity:
    issuer: http://127.0.0.1:38189
    mode: external
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    zaentrum.io/applied: abec889f712752b4410f1b977869f39d6ed1167e2ed343d02991c2ffbe9c9532
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 3a6bc7f0-74c6-4cbc-aca1-2fff8b1146cc
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-25T20:20:34Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main
  namespace: zaentrum
  resourceVersion: "749"
  uid: 6fc72e9e-d003-4c52-9407-bd2b53e07db9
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
    zaentrum.io/applied: cc3b3aa32a294c1e52cc66cbf8aea82cdb43579628dcec4ce91ebf968815c24d
  creationTimestamp: "2026-12-25T20:20:33Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 8701710e-137f-43f9-8b9b-fce9a153b7ac
    templates.zaentrum.io/strict: "true"
  name: acme
  namespace: argocd
  resourceVersion: "717"
  uid: 3ae6cd92-7a57-4683-80d3-dcae0ede9b27
spec:
  destinations:
  - namespace: acme-dev
    server: https://kubernetes.default.svc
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
    - p, proj:acme:acme-owner, repositories, *, acme/*, allow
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
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 31de2ca6-bf91-4b7f-8293-7b90694dbed0
    zaentrum.io/provenance: owned
    zaentrum.io/revision: WTVOMYFGTOLVLIBE7JYORYHDVN
  creationTimestamp: "2026-12-25T20:20:33Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-connection
  namespace: zaentrum
  resourceVersion: "724"
  uid: b72a8c70-a573-49e6-a2e2-ae8e447ab22c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: redis/cache
    zaentrum.io/owner-uid: 31de2ca6-bf91-4b7f-8293-7b90694dbed0
    zaentrum.io/provenance: owned
    zaentrum.io/revision: A5EKFTIOCZTPROMKPAX5RNC2Y5
  creationTimestamp: "2026-12-25T20:20:33Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: cache-redis-repl-auth
  namespace: zaentrum
  resourceVersion: "719"
  uid: 3568244e-4fed-40e7-90c2-66bebb13c10c
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: 8bfe1d0f4cce25dc5d5cd7b23ae85784e80eff76eb6de7c703aa0215931d1401
  creationTimestamp: "2026-12-25T20:20:49Z"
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
    uid: 5d7051fd-7a7a-4448-9ef7-3d127d48ec1f
  resourceVersion: "895"
  uid: b882eb71-4375-40bc-8f26-dea2f02ee2de
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 6fe106ce-52ce-4b68-913b-9e08e881d5a3
    zaentrum.io/provenance: owned
    zaentrum.io/revision: HQQYSV7SEGGNEWSD47F3DKFHP2
  creationTimestamp: "2026-12-25T20:20:22Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-auth
  namespace: zaentrum
  resourceVersion: "538"
  uid: 81de3c79-1ed7-4e55-8a05-58e46bf5b950
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: meilisearch/find
    zaentrum.io/owner-uid: 6fe106ce-52ce-4b68-913b-9e08e881d5a3
    zaentrum.io/provenance: owned
    zaentrum.io/revision: E3V6T72XLEKJM42M7R4NEVSA4E
  creationTimestamp: "2026-12-25T20:20:25Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: find-meilisearch-connection
  namespace: zaentrum
  resourceVersion: "588"
  uid: df99c919-ede9-49bb-adca-7d6731831303
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 3a6bc7f0-74c6-4cbc-aca1-2fff8b1146cc
    zaentrum.io/provenance: owned
    zaentrum.io/revision: RGIVBXI33E44KLFUZD5Q6ZV7WZ
  creationTimestamp: "2026-12-25T20:20:34Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: main-postgres-connection
  namespace: zaentrum
  resourceVersion: "752"
  uid: a01cc4e7-e8a5-4c9f-be2c-a3bcc9105c54
type: Opaque
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzZ4V1lYT2lTaGI5SzFUdlYzVUF4MlJrYXo4SU0yQWJOYXNtSUt4YnI1cW1oUTVOdzZNYkUwejUzN2NhbzVQc3pOdXFOL3VvVklXR3Z1ZWVjL3Q2THErQW80SUFDK3dwVC9vRm9Zd0tnbXFjZ1I2Z2ZGOEM2eFhzYVMza2J3bXBXTm1TQkZqQTFNMmJ2bUgyemRHRHFWdnFiemdZR2VPYjRmQ0xlUnVCSG1Eb1R3WWtoQkhaYmUwV0F0ZTBrclRrd0FLUUM0a1kwM0JaVkdvVDZBRWhrV3dFc01BMXhha0hjSVpxcWVnV1JLSUVTYVR1MzhSOTFIVWd0VGhqNndOam9QK1FjU01SVC9xVWEvdXkxdDZGL2wyckd5NDBYc3FNOGhUMEFLcW9mOFU2bUlvRkszRU9MTjR3MWdPU0ZCVkRrZ2hnL2V0SzVmcncwM05aNTZ4RXlhQkZCVk1rT3M2QURJV0V6cGZmb2Jzc3crMk1SWTVOeWNiV2tmZVlKdWE0UmViTElReFdLUjZ1czdoWVNSU01qdmZVem1KcVY1SDN3dUEwT2VCQ2l0aDBjK2pOR1BKWUV6bDJCdDBsd3p5cVF2TlJRRytVeFlHZlE4ODlRbzgxY0xvdW80M2RSb0Vyb05mbDFlZDA4dnU4bmNqOVZyODdjMW8zWVdBdytMVWN3K21hNFdLVVlaNm5jelpqc2VkbjJIeHNIZ3BYUnB0SmlhZXpLdWJyQWpxUTRWWm51SVUvMjllc3pDekRmUFcyenRNN2IzbUkrVHBUbXFBeitvbzh0MDJjMFgyWDF4bHRvdUNGaGRzbG0rZUsvMk1GcDhiWTRmSjJ2cG5rOFJsekRKMVJFQVl2UnJSZE5CSDNSWHpXK3MrazhGdGNzRHphMkYrZ3QyWlI0UnJ4ZEpYT3V2ZVA2WHhyakozQ2ZVWit4REJmVnJINStRWk93eGVua0ZWY3JHN2UxZTh1RG53OUROWlo0bjI3Y2VnazdYSS9sQ2taaWl1ZXFoc2UyaXc4bG5mUXNZOGQ5K0g2Z0ovS2xKanVNM1pHZFJMTVZCMVo0dm5IZWNFT2M1TTE1M05kc250cTM1SjIwandXdm9nQzl4aHQzdW93TmNiN1ZabkNxWDNBZkgyOFQ4c1VPcE4wdnJHZjQrRk12OFQ1aFN1U3dEL08rVklQZzFHK0NUNDMyQnUzaVdPcmVEbmY2SGZoMXE1OFZSZVRIZUtuTWcyMzlqTnV4K1ppVmRVb0dPWC9Dd3VaWFYrTjk2dEtSdHQxRm5tdUhqNTBXcnMrZVl0OU81ZHUzeEY3L2xQSGR6cGoySHVwUXRNOS9wamordTVyUFBTYnhQbDRYb3NPUzJFc1ZUODlKZDY0dmRRZ0RsdzlOTE5GR014WVBGM2N3S25NOEhUU29LRlBvKzJzaWJacmh0dFJGYmZqS2o1cmVicWMyNC85YVkvVkdVTEgxcVBBZUk0OVY0ODZmWk1VZWdaTFBEY1B0K3Zza2hzNnR2aHI4MDZVeHVjb1dIUTlkczU3L1gwd3pOODlQNS8vN2FVUHYzdkRad0U5SnNNZ1lmZDBRbkhoYzdSZDZwam5EVHBtNTU0YjJsbXlYYkw3cDBXemVKalEvYXI4QnpqOXV3Y09pRFhLdTE2VjMvSUVjbldiVTU2Y0xWS1NmY00yUklJZXFFcmx2TGUzdW40NjlZREFHU25ReFFUM2xDa1F0VkFtWGZJOVRSVVFhbVNtL3BNWEtpVGw2UUlKU2VvNzBtNElyb244eVVUcWR5R25IaUQ4UU91U0Y0UjNmci80QnVmd3QyOUxIMWlncXN1a3daMlBuM3BnM3pDbWJQZitRT3FhSm44dzVpcGw0VUlTamtsSGlLT1lxVkVrNjRiMGdLQkhGV2Q0VkNFS1VoL29lZDlIMFFYaWRFK0U0dDN2OTNmOGI5cW1iR3BNclBjRDVOTWZtUCtPZjU4a2xuWXdkbHlWMmRJMjUydzdmaGxwMW81cm1sSmthZjh0Wk1kRlJYQzNRUkJHc0N4clMzdEZWVFhJbTVqVW5FZ2lCclQ4Uk5VNDVmZ25DQ2NWcTFTSkRrWFQrdDNLMHBUR0hmOS9aYUdxRXAvZWFmdmVRWDlXWDAwcVJqRVNsbVo4a0h0bVhTQ0pzem1LQ1JPL1VvQ0xsZ3ZhZTJicVlyK01yR2xYQmVyQ0paZUljbEtMNnlOVjh0ZXpmUEgyRGRMVGFJRlNZbWs3VUpPVUNsbTNnL3hMbDY1Q2pTRFdjR0RvTzNEYThmY2ZOa2F2Kzl3UUZWSzlDbzZJY0ZrM0JUajlKd0FBLy84QWpBeDY3d2tBQUE9PQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-25T20:20:23Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    modifiedAt: "1798230023"
    name: find-meilisearch
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: d559a332f990e84cfe22ff91738951e9
  name: sh.helm.release.v1.find-meilisearch.v1
  namespace: zaentrum
  resourceVersion: "546"
  uid: 26624c34-1bf2-4a58-b75a-f2d4c9ceb122
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLzlSOUNYZWJTcHJvWDJFMDZUTkoybmEwUkw2UjMra3pSeEFMSWN0S0xNV0F1TXFieTJiQUtwWUlrSVRTZWIvOW5kcWdXQ1RidWVsbDVrem5KbEJVZmZYdFc1Vyt0d0xkdDF0WHJZTnVuK3NiSnpTdDFsbkxDeDdDMXRYMzFvTzNpWlAvc2V3SWhKbHR0YTVhM1hiMzhyelRQZS8ydjNUYlYvRC9MeTg2djczLzBMLzhyZHZSV21jdG9ML3dBOHNHZG9LR29uL0U1c2FMRWk4TVdsY3RLWWdUSFFET0RQMElEbXFkdGVKRVQ5SzRkZFhLbHpockJXRml3MGVyWUJaeWNaaHVUSnZiMkZFWWUwbTR5VGd2NW5RQXdwMXRjVWJHV2ZhRG5vTGtnbHZZQ1JkdHdrZmJUQzd3UjNQNHpSa1hiamlNaDR1RGJnZkpKdlV2dlBBZEhuS081dVhDZ05PNXhBNzBJTGxZQlY5Q3puUnRjODBscmsybmpLOVdBY2NkZEp0TGJEOENlbUp6R0hTdXdETjNIbkIwaVZYUStuSFdNbDE5azBDOCszYWlXM3Fpdzc4VCt1UzAyZHFiR09PbmZkRzVhTmV3OWltd3VlSEdDVG5oSXplTW9zOFlJQzZ5TndUa013NTR2cGZZRnBlRUNHYjgrTDlpRGk0VlI3cHB4NjJ6bGg1NWNyN1V0Z3ZoQTZHNWJsMEZLUUJuTGJxdnVIWDFldzVrL3ZEZDdOT1g2OFZGc2s4Z2ZHZ25MYnNYSjVJSWZFbVU5NUxRVjViS3ZxT3B0Nm5abmJtYXIyME5jUjRadnBrYXltQ3RMWWJlbDI2Zk4veisxaEpIYlYwWnBKTEhEeDd1b25zajR4OU5YM1l0OGQ1Wkx2aTJwdlJkSTdnTHpJemZtZjdnbTZiTTJwK2MwSkhFcExQMDVVZEwzRGxMcFo4YXZUbjZ4dTdGemhSb3JqR1dnWm4xeWZmend6U1lBTE03NkpqK0RFamp6bUFhSkw5SjRqd3l2V0VxKzZQWVV1VEROSmdEd3grbDF2ZzJYYXA4SlB0eVpuYkIxb0N3TGZoUGQvZWRrVFJPZm1QM1Y2d050Z2JnTTAzUklsdUE0d2R3THM4UTVmVm5kWjVaeXYwTnhwR2NhZ0xhNjI5MjFuWjBaZWtZL3FCZHd0bDRzdFhoM29UK3dlakoyYklyTHpTVjM1b1ordTZUa2ZIaytiMWordkxPNk0waVN4eGs5b0tQekl4M0RYRy90YnJ5V2hJbmZVbWNBODBmZFl6eFhTcU5ac0FTQ2p4T2c5bldVaWVQbWp3QnBqZzRUQVYrYTNyOGIzYkc0TVFmcFJDK3BUcVBqRzcvenZSbFgxY2Q1MEZ0YnlrK3B5citYaElIcVNSZU81WW9RN3kwcHc3ZW82YjAxeERuQXBodkpYRVdhc3BzSTQzbm9iWW9ZREVQNFkwazhKZEw1UjUrbjVqaUh0SFRoTGdkeXdlQzk0V203TUZTbllIcHV1OGF5ajJFdzVrcTd3bmRKOEFRWmRmczNxZGYvRkdpcWJQZFVzSDBGcHkvL2EzMTQ2eUJtZi9IdFVGa2IrS0xKQUpWZm9hNEF5bmsxNlU2Q1l6dWJEMzFaMXNqbUdkR2R4OXI2dVRUVXVrQXM4ZTd5KzY5QjllcDhOK2owZTIzVFg4UUc2S2NUWDBJczN3d3hkR2p0dUEvTUxRNUNUdWNNOGNoeGFrbys3clNCNUl3Y1UzZjJpNjdkNm5aQStreWt5Qk9NSytOSjY3aFcwQVM5NUhadTNNa3Z3TXNjYlJlcW5OMzZtdVI0WTlpWFkyQUdkeDZrakE1bUtMOE9BMG1XME9VRDBvV1dWTS82bG1qK1Zidnlxbkp6aXNNRWQ4dUlVeUNDOHpGY00zcytXQXIvY2VwMzlscTRyMGpCYk8yNllOSFM1QWlTWEJUbzNmbjNJaXVhMmJEVkJMdUdObWI5UTMvTnRVVkt6VjZFekQzQVRERStlRm1zUzZ0S3dtOHYxUkFMQW51enZSQmFvbEx1QWI2RnVzVy9tQ05KOUd5ZHdkbFkyOHBJTlBVVzJlaTNqcTY4dDdCT09wSFdyZS9OWDFaMUJVNTFzWncvKzhqaE44ZytXMjZHRHBWT1VYNEZ6cnczMmgvbjZweVVvWUJqcXV1Y1lsNGVEemZMb0xaMXZDR1QrNjlnSWNIaG4rSDhFRGcyOTU0L0wybWpESk5IUFFNajBkOHBpdDlxRCtjcGFLMU5WVnlsc3A3eDFMNmtSSE0ya3RsSDB2aUlKUEVVU3BkanpLdCs4RzVhOTg1NW5qU01mejdXQnJQdGtRbUYzZnIwVWRKSEhoSUI0MXZIVU9WRDViQUh5eDEwdFZWRFVqaVpHdUpUaW9KNFRhblRaT3NCQk52cWN4bW1qcDNOWEhVWGk0a1o2cDJCZ0xEaDFpWEkxbStKREtlR2QxQnV5WVBFS2VMRHNLNVFmOTlGenJ3bSttQzcrbnFQSlNFZnNySUk4S1hKUERzTTBLRFVjZm96WUVrdktkanlucktHem9sdlI3Y1hzSm5rc0NIbXJKUHBzRXNuUFlLZXpKVithMGhna2Y3Uytqb1hSbVl3OUNCdkZyb0RJanZBZEoxVXg5c3B6MUU3OFRvOGNqMm1ZZlF1Y2QwR0dqK0tEYTc5L0ZjbEdOTm5ZUFBDcFNyR1RqQkI3d2tUaUxEUi9iVjBmeEJSdWhZMWowQzc4SnZkUlh5RlpUeGU4ZFNoNDRsZm5BczBRVVNYRitVRDFPUEY0emVQSlRFVVlibUdNc0hDMzZ2V2hHVVowdnB4NW82TzFSeHJhdTNqdG1WMjFOditHM2F5L2wyRGUyaDRkODdFc2JCb3liMEF4UGFXSUhWSi9PTkRuSC9NUnhJVVBlUDUvMGFMUVcrcmFtVGRLbE8rcEl3K1VqaHV2Y0hzYmFRSEFtZ1BYbEVSbDFUQklxbVRnNFF2NTg4UGx2Nm84ZXBQK3BZb3JzMWZYQ0o3ZG43VkQrNEIweVQ1Vjd3azhqdzd3Z2ZFcGpHbmNFZDVHc1JwTm9PNmdJK012eFpiQ256c3U3MUorNnlYZkMxNUExVExMOUlueTQwWllsNENQb1Y4OTVrYTZuRFMya001UVA2R25KYkZ3ZVpya2FZMzd6KzV0TVk2b01Qa0RjUkhFVGZyUFV1SUhycHo4aE5kTENVQ1dOM2g0a2trcjJQWnNBTXRHalpsZmxsZDdhMWxINmI4RDZpQjRhRDMxdktvSzB0aHFucEQ3WVc2dzkxQjZtRitHc1BUSzkvMEtET1VHYmdUcGs5R2owNXRTanN3dEF4R0R0SDVtM0ViV25PTld0REpRZlpxOTRkNUE4Q0U1by9tUzdhTnlVZjdqRjBFSTJ5dm11cDg5RG9UU0xieDc3bjFJL2ZtMWsvTXJKQjkvWXVPb0x2bjZGOVdXYWIvUThQQmtLQmFWOWt1bDkxUUlRUDM2VHIwZU95S3gvTWpHOGIwTGtMMW83UlhTS2hOYnYzSlNTYUdkOHplbktzQ1h5c3FYZXNBdzJOWWMvMEFVUlFoSlI2ejBxbE1aOFozUWdzZTNkbFpTN01NMDFGakFBMFlYajVlY0hIdWpwcjF4MHdTb2hocUN0OXFDeld6M2FXb01GbEdFZFhvTE51WmNUUi9HaDArNzZ1bUtsUmRlUXdVaVBONDVFendUZ2VCY01vKzlqb1dSK3BBcndYOTY3aHk1K3F4b0U2RlpNeFZPWnladm55V3ZyWWhrSzZ3d2EvaEFmV0thYktMRzJjRXprUHd3VCt1OHFFaFhNTERYL2tha3EvYlFaeVFwWFFVdG52ZFBHNlVFYWpPVEJVUGw2cWM3QlErZ2RMSEtYTDd2Mk5vY2p0cFFJTjFEVlNMQWhQWDBMa0NKdXF2SVhPYzZNeXlCVUhvZDFUMzVSd1A5dHBDamFHekQ1eTVYWk1TZHo3Y3F3cG80TzI2Q01hVUNOcmlxTU0vaHNxY3FLSUhFbG81M3VCZ3EvNUlNQnpEeDFwakdtTm5BYUJQQk9SbzNsWkRjeWFBODlDK2VCdkc0T2JpcFB3akdDdk5DZUQyL3U5dS9UbHVJcVBwb0NUNWZNdjRzalRsQjF4VHNpOEFsL3c0ald6aGtvZFN6blYxZXN5TDQ5M2ppVU9ic3p1SUtVNHAvUEJBR0tweXJFMXBzNU52ZzV5aHFDUjFycjN6a1JNZ0wzWU9ST0NlMlNrRzRQVkNoNkVJZUlydlN0N1MyWHlDSFVHTktxYWloejZxak84dGhCTzdxdUt2RG9mRTBEamQ5TkZ6bk41c0YvbGx6azBFbDlDRnBmYnBRLzEzaHc3NTZNSjBCN1o5MFBxV081MEdLd3krNlhCclpsQlBjY21DU1JId2pMckVieHJTNlVUdzc4YnlJR0F4bSs0djIzQWt3NXhBSGpYRXAxTFNlaEhTTFoydGYweHVrYisyVDA2ZG5lMDAyVU5tTUVNT2tDWDBuaTVueFpPQnFzalkwbU1EbEF1bHVvOC9PUU5VMTJGdW1oRytlaFJ1dTREeTVkaFVMSFdCTjR0QXRvNXhoZVVZZVc5b3ltZG5UVmV3MkFqc253UWE0b0ZvSTFDTm1Wc2JTMWx2NWJFd1U2REFWcDVUR25Qa0Yra2NTRXpCSTRrZDRSRUdCREswTUZFaHYzdWlQNzRFL3l3TlJUUWZvYmRjaVEyNGVUeEh5RHNpakpLREFFRy9uM29zQU5vbDIrL0RDdHlEblZJR2U5bWp3ZkxYWGdrZ2JFeGRMUHVQRGpOQnRuS0lQTkszakRVUkJpVkR6M3N3VW5PMUJ0NjJFT1VFUEJMNWM2N3dkNWlaaWw3VUhpS281MStiMlZHVDk3QnlFWHB2U2lUOWlGWHJPUE9RQ1dDWVBveXpYUWRQbm04VVRaSVQyZno2RHlRR1pmQjdhVTBTaEJ6VFFXK3QxVG5qL3FvM1F4N0pubkhZQ2c1VmgxQ29MRUdUSCtDMzR2Z1lBazd4K3FPMnN1dWEwRW1teTU0R0htTVRYL1FNY2NJRHVTVUlDWHA5U01qbjZlQUg4SFJIZTNNM0JtYkg1NnpuK21pblFnb2l3blNaWGZmUWRtV2hpanJScHlqYklpRVBXWG9lRGtTeWtSQkoyenlTQmdXL2owdE8yZ3ZjODUrbWxmOFpxR2QraVZGVlRZTThoRTg5cG9OOXpINEM1cEQ1NjFqRVNlbXE2a1REOU1GWmM1aWFXeTVsamdMVlJKWi9IbjVzaktvVENYNmpEcFozcE5PSnNsUzRXZ2RPMEszemwxM0Q1Wkt2Mk1LZktvcDhob0dDN29vSDdRRjJRdU1YRHdlS1d0N3dSK1czWkd2d2NnWlJyVVpueGpkT1ppaXVkcE1oTW9qUGtkNzYwSGVERk5kR1ZBY1FXY0VaNDlWd3VkakpwdmJJQzlhVjRiODJ6RkZsS21QcFRHUGNEb1YrRFVNS2l4UlJuTVhsWVErZUZZbHdaZTdtaXA1MU1INUI4b2dxVXl3Y09iT3lCSGxuUCt0b3FGL1pWaHdNcDlXU0VOVDd2eUovTml4Y0EvbkVFeFJma1RyWWRQWUhCdVRuUFRVcTVnOWorYnZlTmRFRWpBSFpwNW5HeWJTT0ttNWRWUEVkYU9Pcms2QTlqRjByUEdrbytXbXMrM1lYZW9HbE56akdGRmFsU1BUbDZHTEEvRUtHUGZ4TnhwdUhORVN6LzZlaGl2SDRlUURpRmRLdDA4ZS80RklFM0s1cDJzdFFqbTR0UVdnNXRDZ0c2VGVibUdZQlBsaDZsdGJTK3pzREVHQzJoQnF0VFY4TG4zRStRVmtFZnlxZTFlc1oyYjl5NlVpcHhBZVkwSHlIY29vTmtYWFpmSWU5OUJkTThSUlc3dUxrangzaTl3bE5yeHJEdXVtYXA1UytGL0VXM2ZQcG5FNTNiSXJhZ3pLSGNSMVppbnlvR0VkZDltZEFiTTN5MU1TeitibE1aL3BLdUtMUUZQbVZLczlHMTZ6SzdjdHFPVjdUMzZUdzByd203dWtKRFFqOU9PalpUZHVTcnNRcjZMSXpVa0JEbGRORC9GcjIyaER0L1k5NCs0V29UN0VpYWJlMXRaa1ExTUd4cTNWN1FQVEtZZFJoaUluU3grbEVsQjZTMU1uaDBwb2kydWp5UE9iUUlzVjY4cU01dmhqU1FpOUtiTFlSVTFWaDVaWUdINlR2SjBqK2ZzdHdxTUk1Vk9LSldFQ2JGRituQXA1elRyM0pxdjcwNVI1WkEyUHc0dmVpNE9NaG4zMGZ6aVZaVlpDOUNHMTFEdERCSTlFWDBIOUdHanFYVG1VRUloRnJPNVZuR1dhQW1VOHJNeUx2VFpUM0VmTEx2YklJSjliS3I5R3R1WjVjS0FhMlRQSHVzc2V5c1Z2YjV3R1dNYTR0cXlyODYzcEF5UnowSk5vbXRzUUIwSFRlNFp2dXJvaTl5bzhrV2hLeDRPOFF0Ky9tRzhLZnNoUW5iNEwya1p2RWlIYlU3eUxqYTVGYVlUNVJJVDZQSzkxWDByajNVMFJhZzdUT2RiLzZid3J0eVZoNHV2UXM4NEdCMDJkdDNXbEg1aFpIOXFUeEJSM1hpWE4wQzdTUFUvWWxxTFg0UFJjcUg3KzlheTExVUZxeDYycjd5MDlDTUpFVDd3dytMeXhIN3g5M3NmQzl0YTB6bWh6Qy93Q2dIQW5oRUd5Q2NGbm9BZjJqUGFrdEs0ZWRCRGJaNjJnZUZKMHhjVDJabXR2V2xjdE4wbWkrT3JkdTNWcTJKdkFobTRWN2ZtSnR5YnFzc0d6QXpqOGUyazJNbzluMmtQVEROTWdJWDFSUmEvTGo3T1dGeVMyczBHYkVzTGd3WE1RMkd5ekRPNm5DU043b3lmaDVpSk85TFdlMkpzTE0vVGZiVHVHbmVpZDFsbHI3UVVXYW5LcVRuZFd1SWh3bm5NNjBibkp2cWN3K3lsSXZQUEswTlpaYTJQamxxWFdGUXN4bmdMdGczUXFRZWhOa01hSnZabVRUM2lnbTJ2Z3hVbnI2dmV2WjlXM2l1c2xkdkUyaCtYSTE3WDM3UGZmVzg0bVRLUFdWZXR0Z1pHM2lJbkM0Q1BxRFB1Y2JweUM5a3luRnA0K3pnSlQ4UUlyM0tFSFA4NWFzYWsvUElUQThnSkVHVCswYk5RVk5jeDVFZTRlZmdkZmUwNFFidXlSWndNTFRwQjNYbDA4ZUlFT3ZJTzlpU0ZYUkxaNXNRbUJIZi8rOXV2RjR5NzVFcTd0SUc1OVBhUHp4OG5HTXhNNE15WkYvQk5jMFN0dzhBVU5aa2s5MVEwYm9JV1k3eEk2aktFMlhmOEh3b1ZyK3lqYmcyeUd0RGE3czFCVE9xNzBHRHFTNzdhdDhmQnltZzIrbWQxQk9sVm5qN29vSjh0RmYydjY1bFliVDF3dHVFdHVQNXJiL0x0TWlwSE9DT1o5VTd6M1BzSG90SXZyaEpLSGRKTzNWT1pySGV0dTF4anhtZEhqZ1JuTW9hN3pQbm04djFUMkIyMkJ4eksrRVh4blNLVnlrSVJzYlpGT1JUb3lNb0k1MEhvVHJGdlhzNjNoYTVHRzM3bHN2OWo5ZUFJMEg3ekhkcGxHeW1oY0picEZ6L0xJRkkzSC9SYWVTdUVjVDdhbUtHZVdDTzJMZENtTlkySkRKNlVhT3NTclhkaG56eHFEbmJhUUxpVmhRdEtIZDk2MHNQRXZ3UlgrSmlqOE03aVdrazBhNnFkb1A2Vk1qVnFhbzdiT2J5VmJGdFRydTJoZm1iUTJmZGxIdk9QZGJrbC9VVVJzM0JabkxpYURhY21IS2NNQjEySjV4K3pOTTJpbk1NNTUxeHJQZ2VtL1IrOVVFQ2ZMUmVmeVZtajNWVFhlVFQ4dUR3K0xPNjlJamZQVWZoVnJGbG5GeXI0bWJWdmxBZVo3MHJjaUVGN0c3MTFObk9POStLUDR2a3B2RWZkWXNMU3I4MjRwcmtLOGkydkQxTzZUYk1paVNoLzVkcWxNZ0NGTXJOTDhSM21POEU2NXRBRGZzL3lHZXB3TTM4VCtxamhxVzZLY29YSEN4RmF5amp0Vnc5MzB5enBWRi9GVzZWNG45dU13K1NTM054T2hSa1BjNTRCNGdNRWo3dHZLNVdlcHpsSC9CWG9IK3NiZG9xT3Jjc0pQNVlpc0Jhd2I3ODU3WUhrUjQ1Rm0yREIvZVBOTVU1YUlCNlJzUVBwREFQRXpCekhCMVFrK28vaDhHVTV1UmdXL1RVRjdNODNXNzVTc1k2cGpFK0pvTFFWRkNwN3lZTEdYbzNxcFRMZmplaE8vOTBkclRjUjdYU3I3TzlNZjdEUjEwb1l4QnNRcjdmMWgrTGFJRWVGK1IzR1ZMK0tjZmtqRzJKTERMcy95UW55VXNveWd6YTZ4cThKaGwyS1FTYW1YNXFWOE1sVUk3eTM2MWswMk1IS1p4emlQUzdxSmxNOWVwa2NRRDFwSyt6cFIvSnpQdnpYd09TdWppSGNtMElZZy9wQWVwMTNjdjZiVHVLU0xTN2QxR0RGT244SExpR2Vidjg5ajVKZkFjWW8vbTIzanorajF3cGIrMDNtN25BbmZzZmtEYlA5aEROYk9mWWc3UXh5bDJqMkx6NWZwMk5KNno4RVZMc3ZYZFJ3dXQyY3ZsSTNRR3M5MzVpSGNUanVKclk3Mmh4dlFxSitmc2UrYUx2U003aURXbEZINkJOOVVmYVYvUHMxUkZ2OUp1cEZ4cDNXK3B2UTd4Z0xQZTZmc2Uwc1ZIQkFmclFmcEhkdTZnZm5wazZaQzNwcFllVDVxbk11cVY4VEYvM3ljVUIxK2ovSlF0Mmh2eSs2K1kvYm13QVNGanBlN2JtU0pNaTZqSTMwL2l5MTFCbmxza2V1NiswbThWR1liWEsycytTYkZPTmtLVVhuL3FYSDErVkN1UjRhK2tEam9FVDkrYTZ6aFhISmJrL21PNlZzdnRUbVZjdy9QMEpNOWFoZjZoN3JPYmNCTGViL1BtSitwRm1VMUdYMHMrbEh6S3JKZ2lLTkhIVmNRbjJNdjJJcGFUY2V3dW9wWlE5VkYwTmFVZitnYXYzUWZLR2Zmc1NMRG4yK3QzbTNOMWkvVlNiWlUxOWkvUnUwbXQ4OVpzd2Q5SUtObmVnOXFsZmFEbFBaUzM0L2xUR3VJVTViK1lHdUlzbXQ0azZKRmF0eWdFM0M5NFYra0kzRjhYRDIzOEtMWUQ1L0pPTzFmK1hKcUtXMGM4eFJuTjBpTUErT2ZPMCt0NFJnRWhqL0l0SHN0MHBUOStpZms5WlNOQ2d4eDRDMlZYUTN1SE4vb2V4b25UaXE4VVlybnNVLzJRaCsyOEZuZHNqOExraUwyK2ZLQjlXYzk2aXU4MEpjdDVodlY0dVA5ZzN4OHZUemVDVjRnVTgrUDFkMnBDdjMzTzFhK1BMWmo1a1J1eERXRGlXc3ZTdkU0Ym5GcjhNbWV5S244VEN6ZktGTWE3c0ZuNHZpU0QvSU1Hd1g1SG5lMi9IeE05UDZidWdqcmNWQ1JXM2haM0E5aklLOFNDeTBpSEplemRaN3hTWG5MZGVrL1A4ZUM0eiswTjVTVG5IY01FY2V2MmxnbWRmbjNMOVI1VEV6SjZqWi9GQnZpb0lkMTNod1l3YnF1MXdLVU0xMWJ5djdGT21NcTcwMHJDOTlOaFlGMWt6bk9UU2RPMU5HK2QvUDRJWjUyMnBzYk5XNmpmRmZGUHJMN2ZKR01lcTZwaW5lYm05SGVuSUs5cVFseDlMbVRoSVk2czI2YVl1MWdIaG1LckJ2ZC9zdjN0a2hNZFd4dW0yUDRqbXNFc211TWNJNzFsSzJ0eW5XbHJ2WWN1NS9EMXVDVGxWdEhueEhmc1RxMFNwZmMvLzRKdUJpZm9pUXZSZ0ErSS9zNFNuNXJ5UDNXOEFINUUrcUR1dHlVK2wxT2pNdjk0SU1FaXE1SjNDdlJ2a0ZkVEdldEJ3K1VEMzZqQis4aWZXTUh5WVVUSm43VWRFNWxOQUdHanhEa0lLWVNaNkd1N05mU21BZG0wV2lSU3RlalZCTGx6UFFIbVNTNndQVFJJZCt0T2I1RnhXNm12N2M0bEtpQURENjN4M2Zvb0puUjdjZjJnclFES25mNElPcVlkODNlREdnQ3Z6Vzg5ODZOTjhnUGIwNUVtckFiWG41ZUROUFN1UU44U0JmMTdETG5YL0xEMjR1dTNFYzk3Mk1lQ2w5YkV1WjAvSkh6QUVOdjJwWFRwVEtKSWVMWlE3dVRValBIbmZQcHNZMksxWkxnQnBwNjUweURVc1BLOGQ1aW41d0p5cE1DdUdpYjkvUUwvRnBYWnUyYkJRcGttWDVxNXRBZGJySGJXc0l3Uk1ibUdod2tZWklzMWFFbkNmT2Q2WU91cnV5QjFwWFhwTFVUN2FFNGdEdHA2K0s5c3pnQ0l6MDBDdmVGK3BlemZyMEpKaWpqd3hJL29IN3h3cEd1SE1BdHp2OWtTNlVmYUl2aFdrT0haVEV1Y1RCWERtVE1UTW9OZGRNaFpuejQza1ZKMUlWNkM1VWZGRHBBV2pnRFNaajd5Tm1tL2VvMTNEempnSEtkWG1tWkx1K0JtZkVKRkU1Sm5BQkp2Q1o3a1p5SmlKM3FDZzN5UTJWMFhYcGU0emt3bHc0NmwvR0FEb25lb01PQTg0bVpzVVpubU40czRQOVlPTWhaRW44VUdjSXdoSHN5Z3JrUGxkc1R0RTRuYW42d0dCWFpsZ3BJSlhHUUd1TTFoQ1dkS3VRZzZKZ1lvOTZ0Vit5cmh2TWFQaXI4VW5rL1p4UTBPdCsyeG5KVlZxVDA0SHhWYm90NXNONGo1MTljdytNakk5QmNRd1JJSHhFRDdjREFDYjdUUE5TV20ybjRvb2JVeUVvTmNvai9EV1hVWG5ZZFIxZWhYck5jWGVrZkxLR3N6L0t6T1dNbWlDSVhCVXhHSDdBc1FOeU9KcERlNzcrUU9hZlFXRUdaVXBQZm1OYlZZaS9YMTQ2aGdBTnlPSlU3eCtqeDdTbWlpd1VzcUo4WC9LTXVBc2hYYmFQN0laYkdWcWdyczFDQ2dWNGdIelQxRnNLZFNxUFpSbGY1SGVJYmZCZzVQNGU0N0E0NlVGNDFFcFJMSW1pemwzdVVEeEFQMTJWWnByU2F0UnQwUVZXdjU0MmpaWDR2ZERzK2NEeUhkbUVOeHk3OVBkQ3VFMkF2aGg0SnpMMWNOek5OdHRXRU85SXJxSTFaY3kxbDM1Wnd5MzNsUWdHb2J3Y1p2VEFoYnhhbEZ5V3NSN0hWSGZYTkRGMlVRT1JRM3JQMjV2amxLV3ZuQnJWTE0zc1RKcVRBTEVWMW1aMC9ZSnMyQTVaUXczSEtuQzJraDRZck9EOXlRUUpqNnlpUFZtMWE1YndxQ3hlR1k0RnRkQU1NcGJHMGNRRFRFRFUxaGRpVzlvdW0xUVVOeFBjSGRBYUh1WEFEdCtldkdkK2czMUJrTE9sY0tMK0VMcTVydGhHZlZIR1h3M1d6R0laRXA0Wkw5ZGFaNEtac2RyMWo1L21hNkZWYzZvTG9oaTZVcWVyQTNDWXlqcXp6b0hiUXdXWE53L2JsM3BjRFRYVm42QmlKTUV3bFlaN1M1bDJrUDBRY0dFSDUvN3lnVFFvVm5WSFNId3lja01kWldDczZ5V1I4blVtNVNkdVpVTDhQMFFUakNqWEZMbzZ0VjlIcFZYMUdMejhSK3J1bE9vRnJJY2VYT1pyRTJnT01BM3kya2VHZmZvNmI2cm5qVXp5QStYVk5jVjljem5Ga0w1UHlPZFFEdzlPc0hFQS9vanl1a2FlUEg0RC9SNTA5TG13aHZuaUMyQWpvRDNkTUdId2hmMmFRYXNUZVRRWGVzOVE3eC9CbG9HRzcwbDBxKzRpZTkwTTJvU3ZIV3U3SFZ5ODd1RXYxQXA1Q1B5eHlYZytnUGpCRU9lZnZtOFd3ZTVzUi9JOW40ZktMMUprRnM0NUI2VmZRQnVwOVFydmFPMG8zcGtHOXdORzlML3YwYkRKN0huc2kwRXRZK284YXcxT1ZadmtTbjlKNTZ1ZGJqelJtNTNLOHk0L09OVFZhbDNnMVQyZ2gvSGNvdkZpUHpzc0JORE8vM3BYN1pvYlBOT0x6dTQzbmNXcytZTzBjTno0WGpmVEJEZUYzZWhIUk1YMzkzTmluZlBiNU5FNUt2dmcxaVJXTzRRYjUxNU9BTk9JZjl4R2Zhbmd2R3ZOUE5yM25mc2xIc3I1Nnpkb1FkSFJMRWlhOE1iWmNHL3FzYU45eVp2aWpEUG94V0lkS0ZML3J5c1UyemtTa3NlcDhxcW5ycUJsWEo4NkZNelNDT3A2QkxmZUhzSjBQUzJkcGEyZkJzUjlHWW9nN2RwN201Z1pCMmtyZWNBMTU4UWJHZ1RuOTYzczhlcVo4M0JBYkhEblNSWklnNUZMQloyZEJya2M3YzhUY3NuRk5vaHJFTmZNRHVXWUhuU3EyUkhRc2d6ZDlheXRkejY0bGNaNFpQZjZBTXlCdEIzS1MxWnRFK1BBYzlieHBpUWEzM0JlbnFWRktzM3FyUis2RlEwcFZQYlBjb3lwYnU2MEpJMkZrOGZZQW5kUXZQSnp1YllZOFQ1UkZNRXVlQmUrVVd2d1c4WG9wc04rV0k3aUdDQkpsRjNLWXFQZWtYdU1NRVBTc3hHdG5mdDMvSW9ta1JhWUUyOUhNQWR3VDhzRHp1WEhKQ0h2dWVYU2t1YnF5YzZRQVdUU3MrVVk3TCtleTBjNlRSSENRMk5zV1JHMXJNdlNiOUdxM3JIakhybk9iak5ITkdqZ2psRnR4L0k2OURrOEtac0FhenlQRHQ2RDF4NXBPbURCSEFxUWFYUmxOQTcrSDY4QklHbXZad3FOSFYwbmx2RGVlZ0tXQytCTkc1WWtPbzJVWUVUTFdRNlBISWpLU1pSQkhoN3hkSlNPSFRkVjVpTE1INVFpV3lUaUVTM1VHTlUrT2cxSVVMaDlyZHlqelQ5bkRKSHQ3WGdzRDVHdWt3Zk9EMHJTczR3MjlHL1pXQjBINkpubnI2RVJXZ1ZpODJ5SUN2OVl5bzl2QlZxanFpZFl0bWROMFkwejVBTzZIcmZVNGNvMHhIeTYvWE4rZ3pOM0gwTGxUK2QwOWJWa1puankyVi9COVRkTTNITmVydzl4ODgwMVZ3NDRMYjFsYjVKRlp4Uk5uZUZtWWJBMnZRdzRDM3ljbUtkWGZNQmFNd0ZpT3ZPbXRNYWVQT1pKNUFWeGpaM1QzMGJLM3ZwU3VCNWtwdXE1UkhEUE02WWt5bHZoS3lvclZ3OW00cVRCY2sxSXF0bnFFZDR2cjVJck1aTk50Si9UYlk5ZlA0UWpHaWl6UmVVWUVEYjNqT1RCN0VKZFZ2SlF6Sk13dE1BbU0vbEY3M1dQdXBSNmpOV3BEMTFUcGlDVjl6aFY3ZFd2YnRHOXlEUENTUGJwVVpMdnd0WFZOdG90ODEraHBvYjNsMFdWK0hkb2FmY05HZUxsM2lxL3oweFg1VUxwcHFJeEwrajNWZDVWYlhkcU9GQXhqclB2RHl4b01YNktLTE1Kb0FIbEZtZEhkQTN4VktKTExHTXZoZStidmhSMS9VTnZiRzI5SGp3bDZyT2ZZZEZzT3hlbEU3QUJEbVNBL3BhaENGUHFMNERyTmp5aG1SeVBOMHJ4V0Y3UjFuTkY5WEJaZS9icVlaK2haS090eFcvWGFrVjYveVhYRlBEK1dWL0sybTc5WjEvaWh5YU5IRVF1K0pZbjFiRFY2MmNGeFd0ZHVUMkp1Wnl1dTBoUkhCeGhaUzZMc0xydU9ReUpINk05c29hOXkxNWtwbExmc0JSL3JTaDlHd2oyU0VVWVowRThrdzRSNEN4MkxsWDBvZDViNGdjcEc3dE5WUFhOa1Uzc1M5Y2RTbklHNmQyNEtXWXp5cW9UQU81SS9kRzdHODB4WDJ2Z0lOVHBxdVVmNmZEbmFPNUxJbTZvNGpDUng2QzJGZFVSc2RYNEZNQ3E5ZDhOTFVoa0lkWEYwS0x6ekNlTGpUNTdrVEltdHJzTGJYQ2tCS1l5Q2RPWE9RWHlDL0U4ZTAxOFlndW1qc3pPL2hDZzdUcW9ISHNZZC9IN2tHZGczaml6UjNWb3E1Tk5CQjBaUFZCK2hJOXM5VkgzczBDc3o4d2hYeksvTzNORTlvamJReHhEaGxkQ2t1Q3IyU1ZralI3bDdNYm9hd0JKSEVZeEdKRytITG1FcFgybFpwc3ZVUS8rTnlMaG5SUytuWUhrNnNvbnRKUEVDSno0UjJ1RENCamF4dzdSOHNweUVJNks3eFRmWFRsd3JLNXRxR3ZSREV1Q0M3YXh0OUNZQTMxVnlqd3RlWTN4TDd4UzdxVWR2bUdYVzlrcEo2VHpwaDRMTEdLbEsxVzJUeEI3akpqY2tMbkd5SFFXbGtzOFVjSSs0SnRVaUdra1FrK1FnbWd1dkxVelFTWHZvVHRLaVFsTVJyVkVjUE1pV25RNTBUNWYrdmFPcHJydnN6V043d1p0U2dHNGJNQ1VzSXFiazR3NGJWWkJpZExLWWlzdENJc0U2TWpmdnJWcnhySjdNSjg5UUlneTc2dmZJZk5uak8wY0NpY1VXWnVrY0U5U0oyaUhKUzlidEpYZzRpUyttNEFqZE0xUjRtWk11c1R5UitpUitsZ3YrNXI0OStFU1NNcy9BQTVxM1Zqd2s5OE5RWG9weWR3OFhKMHJ1VytrYmhJZFJwckdGS3R4QkUwb2VHOTVLd096RVFCdTFQY3B6RXhHcTJBbE9OaUZZSVQ3YmpXdEFtdUJFRUM1VzFXNWlwMkVzNHhaWFRxZjNZYmdNUTRzNlhjcTBMNjJET21BN3BFUE1PclpPM2tFR1hRclROeHYzb0xHRmhScWMrVWtkZ3M5R2VXbW1XeE12RTV6bFBOcFltTGpERjYxbHczRFpIU1dhc2k5ZldpandIU09BUExrSDBOeFpTajh5QzE2SWFxRTlnOVBhc3llS1o4enQ3bm5IWDcyWWlOTXU1QloydG9HQmRtODUwd0RyWEFpdldTbjhGTjJEdzVRa0h1dUZKNUlHdVNITkw1bzM5SmpDdmFjdGh1UkdCaGpLMzZlZlB2SUg2QTdBdWVFYVZoZTZ1OE13VDhRS2ZjTGY2K2duOFpGM2hSN0RSNzJaSlYveitYcWsxSVJDOTNOY1g5QVFCU2ZHYzN4V0MzVGw0aEc1QVYvTGI3b3ZwNTZxT0lmdUZYRlBPb2FmcENpMVJNSlJndnM5bEdub0NxT3cwVHNPNzdIbWlOcXQzUUZ6KzBhd3J0amFrc3dXZkpyZk40Zmc4SERZUHc5WjNVYjVzdFJkNktHVUllazBucU5PVkhLWG1yZGM4R1hkTlpJWFgvQ3ZWYkRmVjR1MXdGd1V0SkM4NjIvVjlGNEZ4NWNsZDk2WGZlU0NacndKdjFVRjZUZHBqTzVVY3cyUGgzdHYyL1JpNUtkNHBGcWNaSDBaNW9Uc0Nmd3lmRCtqaFJLLytQVUNselQ2a0ZCSktOSldsY2FoZG42NzA0SnQ3amxtcTNCVEd1UW55ZXZUdVV0MjZrWkVONFc4TCtSc21IZFhvd2Ewb2t2WldZN3EzYzlMWWVoaFBTRTVTL3pyQkhlTEJYWDVVZnJaZ3k0eHk3K1ZsR2l1Ny9JNzl4QXRwSnkrQlE5S0tlbXNmbklQekxnS2p5YjhWQTYvbFU4L3IydDdrZnhyaDl3ZWZyQ1Fienc2U0tNWldQWW1vSFQ3L1FuZXNNaXBxZ3B2bDJqSU5NdWhacnNwOGpQSkwwaDR3NUEyeFpIOWxMdWF2WExITVVxN0t4MmcrSU1VM2VCVTZlWnQ2dEt0ZGRwNjVXN1ptMnJqQnQwVDlza0p2bjhaajVMVDBHdEhvanJHUTVlVHJ6WFZjU1pqY3ZJb08wRmZ6OFVwbmQ1K3JTbjkvczJpb290d3FnV0ZoSm9vcC9aQyttVzh5WGE5bzlRbjFsMVF2dEh0WmphTFAzUjYwd1hhV0k2MVJST2Z4b2s2TnI5OXpuWmJkUkdIa3BBWVU3bmFnVjdlbSthRHJyYmdIMDEva051V2F0UGtuOWtmeTJ2UDJOL2FVaWYweEdZVG5VeE5pRU5WNk5lNjNhdHl5S3dMdy85SFhlQ2gvZDNySDI5M3hpK2tueVdDUkpPanJlSFg2SWNiRE5tdWUyL295Zkw4SXlwYmtUMDM2c3RGWWxyWm9Na21JbG1WeG1nOWg5NHQrbVNEcXovWm9xSTVoYWtxNCtTa2hpVE1xUjhmUGVHYnBJWXlTaTFsRk4raitLRGN5RnAwL0V0VVRvLzd5a1hNUlJvOTJSOGZlTG51T2RIbytwS0czMmZqb2V3Yjh5NkpRejBVVzJDZm1KWUZUc1lMVHpUelVuZ2FZdGJuK21RMDNWVDRpNUwzdnRSZ3kralA5TGwrR2k1TjNPSjBHWE9hNHFYeDBEUUxIZHEwYW5WZDF4TFkwaVMrTzlmTWVHK0pma2tNbDBtZ1BCamRCQmplRHErUDdNYXNMWTBSWHp0VzBYaWEyZ3VjY3lMbDlFcVp2RlpPelBGZGtWL0NMeFdiQ2VUN3UweGliTTI2TVZaZ1MwblVSOFdsSlBvZDViVTh0aWt1eVNmTlNTck9NM1NNQURkeUZyb3o1NWxuTk80eGNRbTUzWkcxazlVYis2cDNGdU1HZStaa2lmZU1obmdtM2tLTlhnb3FIOWR1SGF5VXVxQy9uNSswcHFWdXFrK2VqaVhMdndDSDczNEw5TURNS25melNobFBieDBtdjZjVXVkckNPa2o0dDdadzhjV2Y5YVhyMldJK3ZrM3hleDdZVVBySWJkV2tQUzAyaEdFeVZlSDdUdkVkMlNtYzN4SmRZQ3plMytUM1lPR2lZL1gzaS9KdlQ3YnRlZVhmMUNFL0kzRkpqOVFzZSt2VTlrZkFRSm5ETmk0bWszV0ZJN2R3NC91RUcrNlVQVFlmVTV4bUNzOTVnMFVWeGs4ZVh4UnJVV0w2Szc3Rmo5eTk5OHdMK2N5czlJT2UyNDRPSWhmZHhFZW9UYTRKck55dlI3OXBIYjFhYmdoMmVoWS9lZlhiNmZWTGQ3dzFqU2RYdmYzNGNkYnk5Y0I3c09Pa2RkVTZQejlmQmYvSkxkRGxiMWZraDB2Zk5Wejh2d29LaUs0NDlGaFBFemZjZUFlRXVZdjFoeGlEdFFyV1htQmRjUUs1OWk4RTlpcWcxK0tobnpXRjhGNHhQMlI2dnJGMUM3NG9ybnZFdjMvS2NhNE4vSXZZZlVmdnB6dVBRdUNaMlJXM3R1MElEeUVYUXNML1JKdndFZjNZYWhhWTUyR0VKK0krYjlMQS9odStBQkRmQ1lqL3NRbzJLYkR4U3VlY0hubmlKa3lqK0lyN2ZkV0V3VlhySzE2UXdzS01UT0w4N2RiZUdQQU44T0xrak52cGllbCtiVnFoY2JyaUIxUmZOQnV6OTRaSjlTaWl2eXA3Y3RaL0RpL3dYZ0Q1LzkrV0pVSmd6KzBIdEJaRjhZazl3bUVON0g1MFEzRnFGRC92ZTA0K1haVHVETVZid04rdnl0ZUhybHJGUzhRbVpBVCtDZURXUDVTRXo1RmpyRlBwcTBZSS8zY0tlZjBHMUNmay9WOU1pTjNHUyt3YUhmRExmelVWL3BNVGdLMEhhY1FGdG0zRlhPTGFzWTNSeUhrQloyL3RUY1l4bHBLRFp2TGkxeWs5eDA3T3VEU3k5TVErNHlKSXJ6TU8vNGo0TDlTczVzYlcwWVQvWUVaNHBqYjk5eFRNbjFXMVIzVXMzZWIvYmkzN1RKcitHOHI0THljbzJlTy9tSjdsSDFncEU3VjQxK1NjVTdKK0lhTWFhWXJCWlFsM0ZOSTRzazMwSlNUSkZZY3ZqWWIvWnEraFJoYXI0UjdxVmV0c2Rld21hbUxPSW4yaiszWmlieWpEbkhQZk1aREV6VDNqTnZhMzFOdlkxaFdYYkZMN1IyVlk0Y0ErTmJJV2RUMzFnWGw4bEJOU01seHhmOGVmZmY5K3pyMTd5ODN0d0xJM01SY0dObWU2SHJDNHlONlF6Vnh3dzRDek41dHd3N24yeHViaUpJeGlUZ2VnMkd3Y1F2UGt3Uy8yQ2VmQmVVREdmVXZEeExZNFBiQzRTSTlqMitMQzRJSjcrKzdIajJMdFZ4aGM3dXB2M0VXQjFRdnl0RFRTRG5RRDJOYU5uY0hSMGNZTEV2cjVSZlVDZkc3VmVrZkdyMXI1Tk14azBjYmJlc0IyYkF0TzV0Z0o5eHIrd2NKUXd6eFVHNlpweHpHNU4zL1Y0djdPa1dpV3N6d3plY090V3NYRXpNSndTZStCQzhLRWV3MDVYWXE1VmN2WG8xV0xoZVJOYVR6SFBlZ2U0RmF0eExXNTJ1MzFuSi9HQ1JmYkNZYzR0UVRYQmJPNUpPVDBnQXVSWHFnQVpBZFc2ZDhiUFhCczd0VURGQTZJRk9pcGNhc2lhbzVYTFc2Rkw1S1BLMU54OWQzRndEUHRWWXQ3YlhrT25SVE55RzY0dW1PeTU5ZUl1QTlWZkRQN3V2aExqREZnMkp5TzVvV29SS3RVNTZ4dWt5TWJQUUZYRFNxNk84akt6QmFURGJRL0xlN2lEZnovNmtjdjM0d1pCb251QlZoNmdqQTR0LzBveVRpOFRueDBoMDE3ckQ2cC92dFZwQ2VKdlFsaVNHa0w4WGFKMENkUmdoUUc1Q2pJVzE2dzFZRUhSUnhOQ0IzVEFDSXNRY3JDaTdrZ0xOUWQ1RWNmK3BLY2wzQzZvM3RCbkZSVkF1SERITUFmUDc1LzUxNzlEd1FVWW1sdU8vYitGczF4d2ExYWlCTy9meTl0c0FUcGtQTzlPTWtpcUg2aTVOd0xvTFRIbkU3MFhCS0daOXpPOVV5WDI5Z1BhV3pIbkpkY2NJdTFGMFhRcTRiU2gvVWNaNFlwc0lnUHpIbEp6TkVqYUZXZFZtQVNZOWRNR2dTTlZUVkVrVlpvU0RVZUpSR3JBVmN0N0V5MGlONmlkZ3l5V2VIT05HaW9tdGlHRys2MS9TM1hwRENLNEZZazJiWnF2U0ZNWHgvQi90SURHaGZZQmNRNWVBMGlqa2tKVlJlTHFId0hGL0JoSFdtbldmb1VjcGxGS3ZoRkswSExVMTY3TW9wUXYyUW1HSFFEM2JCQkU2WXB2c3BweHpvQkVINWRQWVprWlRGQ0ZvYVloYnJIMVdNQ01aMTRZNk5mWTdIeW4yNkptN0NOZnVrRk14RjBCR29ER3NYTmU2akwyaXVDSENpTmROSy9jWWpPckFoV1pKRlJvZmxYakVUSEZLV05POGRMRXJBYkovNVpwbWlTdU9md0E3VUVUZlNDZjMrREFZV2EzQXVPZ2YyS0VWSEtWOCtWNEh3aTVJMmpTT1FGYmpZY1gzYTFKZktiOS9oZHllMW1sT2dYbC9xRlZFbnFIQWdEQjJuMk04NUlFNUtsMERsc0RSRGl2Q1Myd1FPckhxa3ZEK2wva2YvY1BzSHlPV1k4SitGZUF6dWcrTHpzWVNUR3J0N3RYOGFwenpLaW5UTWYrNUJCZHg0SndQK2oyS0hCMTlNUUVRMVBCOWY4ZnV4NXM2NS84WnpqMEE4MDRhblJoSC9ITGpGWFlLUDRtckcralRQVVpJVE11TGF6bVBzN2w0U1RPQXdhWnk3N3JFY254NHFOdzZGUG8ydDcydmt0Z0RpMXpjS2p3TG1qWm5pd1E1SzdtalZuNU9SKzZmR0ordFRzRTZnNmtLMUNDeDQzZ0hBdGV4UG9HMmh6b1NhaUpyY2t4SXhwZnRPNC80cHpzN2F6TSs0VlJkL1YzL0xWeWFPNDRXUDBGZmZqUjQ2aDEwL0hRTkJuWEVPWThyVktZSitDOUpobS9SZG5BWmlzQnlPYy83YVpnRitYQ0NoSjMxT0RxMkwyMUhncU0wZkhFUmh3OGlVb3l5c1RPcXhhVjBWdURTSVAvVndjZW5yNkIrTldyY3BTQ09QbGxlcWlIdTRDZThPeXJtLzdCcVFGZmxOU0FjajVRSlRXb3doNEpoYUJNKzd0cW5YR3JWb2JPd3BqTHdrM25sMDhCQ0ZFaVdNbitKLzIzamJQT0p5enpnc2JMRHkyNVNXTjRNQVhZUk04WmJrNzU4cXd3WlZQRGlDd25CeURjL2lueDBEcE9EMUNOK0ZmM3IydGppcmpyUUhnQW9jMWRHMDllOWVJTHZqaW1lVExpVk1IcEVyQ3I2ZHpZREowWEtCeTRpNEtjY0NSb1JzQ0srWTIrbzdKRldPbWhKZ0pMQzVPd28yTmFqVElXS0VLelFYU0hKWFkwTElmdkFEYWw5eEt0UnF6RThSQ29Id2E5RWpwOENhL0docXZOWW9KaTVUWHFoVUc1emhVUFkvU2pXUFgxbUh6R25BR3RGUnU0b29BcnVHeldtYUR5Y2JZZTkxTVFNYXRWbVN1MWFvRlkwejRYenpsQ2hMR0NSUHVMeGNmMnQrSWhjTHJOeTNXRkV3Z3R3OENiK2R3Ly82MWNZZXZ2TVQya1pQOXNBbDk1RFBnTDQ0am81YkN3bk1Rei83NHpuVnVzdmcwNDNDQjgvaitqc1JIT2VHOU03d2c4Z293OUUwVWVLVnZuRHk3c0dwRmV1SkN6NFFCN1BlL1dGL3oxVDNvd0NHT3BSdHFuTFhFVGFUMmdRU0xwbG1vOExBQ2w4RXBJVGhOTTFKU01kTm1nWG0rdzc4bDJUQXRmdlBrbEhWb01MZ25QMnpFZS9OVEdLOVM3SmVpMVZkSXJyblhwdTdid05SakxLdmMzN2swU0x3RTJHKzQxMm5nZlN0elRTTVQvMlF3VzZnUW1uOXNUc1VlUzFZaUxuakR2ZDR3d1QxTjNwR1hUK1psR2JiL1MxeHdPNlFubk12bExuWjZrSEN2aVp0K1pOb1g3cmN4aTgwZFM2elRmVDRsdFV4MkhJRitsR0pZUGxHOGhlYyttaVoyOVppNzRGNWRvR3p0Y2NVQmgwR0xrUWJySU53RkhFNUc1MXFESVBMTm4wdDk1TmdyaVd0NUprYU1jallwNnhVTVM2RkJDQUxRZThnNHF4YjN4Ly85L1QvTy85L1h2Nzc2QXdveGpJU2hGZEVMQnlIajd1ZFRhQXFLYjJxRXRMOFZVLy9IVzZvZGFxaTc0b1liSitTRWozazZBbHFWLzNnTC8vdy9YQm9qc3VMa09ha05uQ0x0azRqTE5jdFJ0T1VzRkpNZ0dwTWVhbVJTUmtIQkxFSUo1Tk82WFgyYUJpVGNvNlM0SURPeWl2MjFGMWoydmtBaE02UkVxSFA5L05BK0gxeTgvZnFXSmRjZmVzQU5QMHNjK2d3WjdkYXE5Y2VmQnBSdStEaWN4WWdTbU1OejdlMVgrQ2NHdHdJdFpDNzRJUmVucHN2cE1iZXd6WTE5cXNyVlFOemMydndKMG1Mb0lUNU0xN1pTZ1Awbks5MlEzRGowcWp6ZjFzSUF2L0gxSU5YQkFycmNhQmVNUDRzZVZDcHU1SGVoNHpyUHZNTFFJd2V4U1NQOVFsTFJwWTdSNmpYeXovOXUyVUgycGtJaytBSXlFM3ozRTZxbkNtS0I1Sk5nbG9lVnVYKzEycjM5NzdOM1gvLzZtdnNyODY4MzM5Ly9LTVArNEcxdHp0eUVSRGZIdndEOGdpMU9nbDhlVnNMMGFtWDk5ZlZxZFFILysrYS9mM2Y5K091Ym10YWwzK2ZDMFhGN2JmOFh3Rjl3Y2dsK25MRXJzZm45RndHYU1ieWxPaEgrdWxydDN0WE5CWnlDTzRTQmpXTEVwNDI5RWFKY0pBR2dKRnE0TkVFQk9HYUdMNHB2R0ZjZVRtdnJ3VE9kZ2xyUi9Qa3lmZFNKZUVZbC9hbWROUmJKTVNXTFN2SVI3L1JJa1p3d2FOMWZmalludmNwWmlTbG9NNTdGTTV3S2hFekdrMmhDNDlQKzBydTNIUForZDY2ZTVBNEZhcVdLT1VNMzE5ek9TMXhPNTVKd2JRZG5jRDJjUGtUWkVtNUhxc0ZCaHB3NDlGMDEyaThWTzNQWlpxVGtHWEp6bk4vT3VGZFk2OE5JTVNjTUxxSkFGbnBGYlVJZXY2UUJDd2toN0ZPMU84cVFrV2V1bVYzOHZOazZHazNFTmtCTkJhVUVEMVB6Q0RjY0l6aTVZTDdjS2E1MFBBMmo2RE10NVYvblhtUE02UnViQzMwdlNXeXI4RGl0VFJnaHY5M253Z0NUbmFhSm10bWoxaDVRRkpUckZjbHFzVEhjY0svemdoZ3RpMTcyYUZHWWllRUt0dzZKQ3gzYzJGUlVvSjVwYjBBRnBiOTh3eTBiQ2FkekgyY0xEbFczSVR2U3RVODFsWkF3bjh5M29pZDlTbTQ4WGhLdEJiMTFPbVMxYXNHRmFVbWJld2czRk9QL0ZYTXdPcUxaL3BQOUhxOVFiTjdVZE1IcXB5TDFSalFVODRRbFNaNTB5NHRpZVA2S0ZpbGlFZDJLVVVDSmVhWmdYUXVuTDdFTzFlUGNLMEpOM0ltTHRHV1ZUYXFWWnJReUkyVnpFcFlvcnBmWVdMblgvTU5DK1J6N21nZTZ1U2FtQWZ1enJ3bE9pb0RsTFJPMjRIKytPYzBIcjNDdGduYnNqR2ptamNWdHFaeVJmODBXaTlqVzJxWUtkaUcxUjJyWFJXR1hjR1M5M01YVWpiNS9MOE9IKzN1THpxWDZ4NVJLZHIxM2tPR2NXaDcyVFpGbExlYXE5eUN6UnJWY0wwUFRlV0dRZHlWLzJrU3VIckJnSFMyQlZ4djl6cGdNYVptNWNjbVJtZ2lFSDVMTnFXUWw2eXZpSjhoNlB0R0l3M0dXSFNkZVVOczUwN1ZSS2ZMaWtoSXAyTmNKaGw4ZnFXeVd5WTFIbE9kdjNrcjVDU3BOTmNMNkNyNnFLblkwdkxGU3piQW03bjVBMzVlYlRrampBYVMwVjFxMVllVUxyRldxMWR4ejZGS2RJUVY2VlZyeTZqUUFaMGdtNkYrS2dlL2VubUY5Ump2R2p5TXYxd2lrdEVPN1hhaUd3T3ZSbDBjNlhTb3NaWWFCcWRPdUlmcnBxcFhHMkMwb0pvSHE3RTF0WE41VlVCMVk0cVpxQVJYbGQ3MXZGWmp3WEVlSmN0RllXR2NzUnFUSDBObTBkZE1sSFROQkVuSTZKeXhrVEhMb2lRVEl2N0EzTnFZZ3FqZEJ0RjF4Ry92QjNuQkppRG15M0dkVFVsSFFpNERHNUFLMzZiMG1uUCtHK3VSL3JGcC9jSytUamVkekY5emZ1WTBkQWFqeS9saXQvb0IvckZaL3ZFRmozcnhCOWlqdkwwQUE0UWJZMG5NRUhuN2VCRkhOQzZFOXBKQ0dFRmljZ0VLWjBDdk9TL0lvQm4yZ0d3Qml4RXZjTUUwNEswd05ZR05aanMrNE9OMXN3aFFkRE9FS3J4RzZIQkVHRHVNdzNIQlB3RmpuWTFRdS8wNmJkQ0VybmFGNHBXZ1FZYkY1Z1JHRzNqK3Z5ZUw0MDVlMFgrUXRUSCsyKzZKb0RQdEZaekhxM1ZmSDVtcG9xbURQTmh6ckN2QkR5NzdpU09OTy9yVGFGbE9jL2lrZmFDdzNoQlVObTNEODhZUGk3SGYxZmt4VXJ5NlFjVmIwUmpETkE3VGxwNlJHU0p4em5wOUFNcWlqZGtXS25TZEg3NmhUMkRRNjM5OHpaMjhZWDU3L08zVGZzYis0V3JXdTRCOG9GWDhHLzBCK1krbnhqOHI4RlEvcHFpZytzNlBZYW1RVGxHeFpzZnkrM0tCWGJpcUJ2aW1EZUp6c1JWMUI1U2JCYXB2bDhZc0cyRytvUkZVYkF4L2pNUGlzSis0VmQ0RjhxVEtjOVZiQVo0REtmV2NCM0hiT3lPSTVNNTdWVmlVYTVqKzVHWXhET04yeU9KMXlvNHg3ZS9JeUN0TjhoNklFSE42R2tSMndyeGdQTHdrcHZpL0t1NnNkcS9tbjAwTTZCa0doazJoWTJ1dzc1aExkVEZJVUt3YXRzOWFXM2t6Uk9YYlh4ZjhQQUFELy8wSUJXaDhYdUFBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-25T20:20:27Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798230028"
    name: zae-argocd
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: c7b9d1ba1eacd0c0ca9ed752bdaca2d1
  name: sh.helm.release.v1.zae-argocd.v1
  namespace: zaentrum
  resourceVersion: "624"
  uid: 1f361441-e5d6-4c9d-abe6-b7c403d0bbab
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OUNYUGkxdEl3L0ZkVTNGVGRKSS9IQm1HY3dWVlR6NGMwUmdoalpneTJ0cEF2SlIzSmt1Qm9DWkxBWXE3LysxdG4wWXJBOW94bmJ0NTZrNnA3QjB0bjdlN1QyK2x1ZlduNXVtZTFMbHM3M1hxMzBSTVl0MDVhcnY4UXRDNi90QjdjZFJUL2FWb2hERkxMYkYyMjJEWjc4YTdEdm1ON2QyejdrbTFmZHRuVGl3dTJjOUhyc1YydGRkS0MraXM3bUJhMFl0d1UveEdCdFJ2R2J1QzNMbHVpSDhVNmhBd0l2QkExYXAyMG9saVBrNmgxMmNxbk9HbjVRV3loUjRPSTBSa0o3WURSVGMvMTNTaGU2M0d3UG1GMENJTXRnemYzRGdUK2cydS9DMElMdjJUaWdJR0J6YmorNWNKZitBeXpTZ3dMeEpDeHJaZ2hiVDA5WkhMZzVCM2ZoUUYwUWNxODg0dVh6THVBK2ZjeUN2eFFqNTBQWDA1TlBkWlBTYnZGNHRRQjhPbmZ6SC9JT2hqYWZidDJZNnM4QWxvRCtVbGU2VW5zbktGRnJYMHJ0cUt6ZFFDdHM2SjlIS3dzLzA4OG1HdEZIK292NGhoKzZEak1Zb0dHWlJnalNIenp6OGhhYjF4Zy9ha0RFQ1IrL0NjaWdITFhJNjFDSFpTYklwRGRPWmJQQU1jQ0t5WjJMQ2EyZk4yUEl3ck5uWTZlZUNIVVk0c2h5Q3R2RnNQT2o5ZUp0L0JiVHljdDRPanJHQkdlWjhVNmdoNzZUZW1UZ044SWdoamhOV3lkdERiV09pS1Uwajd0bkxiMzZHZEFxZUhLajYxMXVIWWppOGszd1R3RWE4YlNnVU1YZkVLUm5hd3RrNG1kZFpEWVRqUEZ0RTVhZXVoSytkd2JGcTBjQm1EVnV2UVRDRTlhMllhajF1WHYrZkx6aDJmVFQzZFg4OVA0RVIwMHNzZldyWEpqcTNOT1ZoVXBNbm5PMFlST2FIaHdaNDdHamluMDB3blBPWWJ3dURGVGppVnRPa3VEN1htNkRHS2p5MEhnRGR0R1Y3Uk40YjF0Q0gxZkZHRHl5UTZ1Ulo1Ym0vSVlxdDFaSkFvbU5IbU85ak5qVlJuWWxqZUVFMFZ6VFBteFBaSDdXMDJoOHluY3hoRGcwcG9QWXNQbGZyUFNRU0o1dzhpVXBkM0VtMjRNVHd1MWRzOHhaR2tIaE9GU20vY1NWZTVBY2RUcGkzeG5JL0xtWDREdEowQVl0dldQbmQ4bTNzd3hoYXNFQ1AxSWw2YzloZThGS3Z2WUg2ZmNlM0ZFNWhkSDJaeGNGM2l3cmMyNUMxVytqMDF2MkRGR3QvYmtOckNMdG1hcUt6TW9Dc09PS2RnYnF4dlpFNmc1eGtpQ0lPMVJHUFVjVTVrRjkyZ05QTmQvbVBkVGczMkVrMjc4bThqM1pGVis3R2pLVFVMSFQ0RFhqN1E1YXNlMURUYUdCdXh2RGZZeFZGa0l3YTVUV1lzcDlOZWEzSHN3UjdQbzg5MHdFSWZiYTVFZjJLSXczcGh5YjZWMHB4RDRXcWl5MG9NcVQ1ZEdWMHJNWVIvRHFENlc2dlU3aGpkN0FLeVVtaDVjYWxMZlVka3BHcWV0c0NVWUt6ZjkyajR6WEg3QzQzWTVSMlh2RThNYnhuZ2Z0OEcxSkRqUWNMbWxMa2hMUGVYYXVuQnZtNEtVcUhLdkRYYkJOZThTR2hCSE0yZ29YS1FpbUk2bWJWV1pkVUJhZzc5OGJwUDV4OUFRSkFldzk4a2Rta3VaYmxWNWluSFAyeDgrdEo1T0dvaitUOGVDb2JXT1R1TVFGblJ2ZGFQTnRjdmRvM1VCVm1xYkFreTA3bzF0Q281ajhtUzlRQmltbXR4cmk4SXcwZmpxSGtSaEdxakt1QzJPOEw5dzRnNyttblE3ZmQ2UGY1dk11WlVtYTZIaDNkdWlUMm5jbjBKek5Bc056OXlKN2lCK1VOclhwaWVsZ0lVYll4bVEvYTNJbUJPb1FlQlBRNE05dHg5NDd0R1UrMjBDMTlEUmhGbXFLZFBkcC9yWnlPYnhoaXR0TklhZ2U0UDZwcG95N09qS0dHcjh3TTNvVFpWbksrQkpPNUJ5SVVqTGJVVFVwdzA4R045M0pVL3o0TG5JaXh2UlJXZGwyREc2TXdKcmI1Z1lYaC9oS2pUWTNpM3dKRTlYN0F0eFZLVnZWZTRsUmhlZFA3Z3hJSmNpbUZoOGZheUdNMzFINGZFeWVxdU81eE44YUZkSHg4dk82VTdIT0o2Vng5MkRPVHJMaUE1MGVVcjJzc1Q4YmFzcXMrQUlIanFtNE55aU51Sm9hd05GMnBqQ3ZZM3dMdkljNWdjSCsvcmpqU0hVMTRGNFVINjJ1ZXljb2pFd0hOQWVTenoxNFRiOHpVcmJ0aWIzVnVSOG9ML2YveVVPWjFCVnhpdWpheWFpTU4wWS9pdzBmQVFUenRIOEdRUXVGMmp5WXl5T3BFU1hlenRUR0VZR3oyMkF5em1HeTNIQU16ZmkxZlJLSEhHcEtmY2dsZy9lclcxNEV0UkcrUHhBVWVpN3VpY3RUZlEzQ3hFUGJPdUN0TlBtcUcxdll5SytLUGNUa0o3YjEyNi9uNjlWa0R4ZDdrR1JIMmY0V1d1eXRNM09TNFdlL0pzTHhFTjBRWXFNZVcrbjgzMTBMamFtTWw1cTh3N2huOTNWaFNqRVVGTUdDT1lPV3J2SzNpYXFNdmFOTHNKQmtPankrdzNvd2tSTk94c3d3dlNNenRZdDhLVkV1K3Q0cXZ5NDArYVBWNXI4Q0UzaHZxOTV3d2l3OTlkV040cEZRVUo4QWZPN01qOHhSK1pHRkJ5b3lvOW83eHRUbVcxTlpiWVRCUTNCRWFyeU5Namt5VVNtOUkvbUY2UlVWV2FvelZwSGVCTmdJZ3BYdGlIQW5jay9DNnRpSHBmTDJ3RnZtR2pzdlQzQno0SllGTkM1dUNkbmRTUWxwZ0RiaU5ZbStJeVBJUkFlOFJrUXZWQ1JydnJqMmRXTksvTGpqUzdQbG5qY2U0blZsUEZjdyt1ZWhvWWdyUkFlVklVTHBSSS9BNTYwMG9WaFcyWDcyNGsvaGhybXE3M1FTUHZzalR5TWdPQTRONGltaFRnMHZGdktPODZ6ODRGbE9KYWZId043bkdJNmJKdUlwN0Q5UkJNZ29aOU9kSFo5TlVqTUVkeHFkKzIrQ01jUXZWZFpHR25TdEtPeVV3aTZVOCtVdCs2MTFFNEFvcDJSdEJ0djN3SU9qdzdvem9iQUgyK0FqZll4M09wU3pyY3YwQmg0ejhKMEEvZ2U0akdCcXR4aWVqT1hROGNZY1lGNmQ0WDFKSVRyakJmZ3M0cm8ycDhpbnVtWWduMGg4aUJmTzlHQlppRTVBMVBqYytvTUp2NnNCNFQ3L3VkNUJTK0NLc05JazIveDNqRXZaSWUrTmdjMTJxM3ppVU55Rk9paGJyalFqVjByT2sxMXJ5cE1ZMUdBWG9YNXM4T3RLbzlEQXlNTE1iY3hCSW9FUWZjV0kzbVBZRElsUkxsSkVDTXovRmxxeXUwOWdPa3NUTFNQZ1gxYkd0K1M4ckd2RFZscXF6SlcrakNEYUdLT3ZEL2RhakpoSVBWMWZuSTVnd3JLR0JPYkIvMnlnb29FaVM2clpXRUNBZnMrMGVTZW8zcVBFQU4xdnJVMXhXbHJ5amhSNVcwTVdHa0pQS2tOa0FLWUFWNXExNW5JSWNBN0xqVFhsdDhFZFA3OVgrS1Y1S2lzYlFPc01kN2J1akRjaVFKc2c1VGJtT3k1TFFsU2pLalpGTzRqY1RUZGlDTk1pYllod3gxQXdFeTVvVFdhUWVEMUhJUG43alI1bW1xSWkxeE41N1BSRFFJUWx2YWlvRG02dktVY2Zyb0IzbjAyWnlMeXdRWWhGYTlwTkhZTXo0UWlQOXNoclZxYkR5NCt6N2xJVjZadGtSOHZqZTRZaXU3QVJkeGFwRnhwTXQ4bkNETmZOeUtlMEVFU0dQaFNQUEhnWnRKVkgxWDVjYXNMVjQrOFJ6bklzTkFrZWE4RFRXRzRVcFdaOHdtZnp1eTBoNDQyNzJTV0REcHhxd3h1bFBNa0pVMkFjcVhiNU42VElrMGU3clI1NzVpbXNBT0N0TVR6alpDMFFScnFEQUlxcVVSK0VJdWpHSS8veWVYYWlHQU0vemJDM0VhUlFzUXgwWFBnU3hCTGUzNWdUK2FGZE5mWjNzWmtlL2VrMzJ3MzRUa1dIN2E3d0JiZGNiOWhEb2R5d0k4RzIyc2pLNlBTeDQvN290OG0xZ1BmdGkwMmc5RytsZ0hTclcxaUxlWCtRaHpHWnRQNk5FSGFHa0svWjhoU1lvNXVJaVRoMEFGQkIwcFJpbm15OWlXdG03NGI1SFBRdmVEL3FXdy9Ca0lmSGJBMjVaSTFuR1Z0T2RkZysyM1FuYVdxTXFpTUlmSWM1bks2M0ZzYUkybWx6UXR0dUxRT1YrUnZFVTZSNXJQQ212L0hxMjNHa2JPeENJMmJvU25ZOXJoc3pWSExJTlBtbXZ2Tk5ySThqQTBlY2ZxdGJYZ3cwUVFwTWZuQmVXUDdnam5Zb3REdm1DT3VZNDR5ZXNyMnBOcWFjbVdQUjFOazRjTGlqTkYrMlZqOERFc2FrRmJPSTRlMDI1bmM4NUUyY1NmM080Wi9peVRkQkZudndPdEJkUDV1RmFtdFgwbUpodmpGZmFheGlMYTRpanVxSjZXR0o3VTFaVm9aNng1YnRhaE5Ka0dyNzI4cGMwVzhZQTdOKzdzMnZMcHRZNjE1YUhobWFIalNIR25KNlAwOXRkNzM5aVRBUkdVZk81cFFzclM4SEU1dXNXY2sxV2VwTHJkcitMMHRhR2lFTFRkb2pLaEZXWUp4cGtXTmliWmlmMXEycVZZMmNPOHBjNy92emhCUFJMQXIrT2x3Q3RYdUdKcklzcXJPazZweXo5Zm1neFdnbHRhRUg2dzBEMEpESU9OckFsemk4VDNKMFVZck5HNm1CYUhmVTJRRnFyS0o0Vk5JOTlJOHBiT0doQlk2eDdveWk5Q2NXSWdpdWxJUWY1dnRURmxERmx6bFBOWDVjYU5BUzZsR1IzRlMwMmFLZVlyM1g2L1p5Yk9lNkVKejR1TTFlN29zUlVUWWdpcit2QWFjSG4xR0xCN010ekcvY1J6ZzN4YjhBMnVEL1oyT05ITi9WZUVycGpLT3NyMldGQUxLMjJjZmtYVnBZdTNQREJGZnN1WlV1NlQ4WHVUSHg5cFdyZk9Qa1ExR2tvdm9Uai9valNCOENYdFdCT2tjdmNmNGM3bXRxVXlEUFV1K3RKY3lyVFR4dFZzQ2wyYXJ1d3lUbWxmajJGaDUyOFoxY1NteXVsUmxDdTlldURhUXllbDdMTXYyTGVqYStzemxMYVVKaXJ0T29VTjhjcm4zQlEwZ21obXNKaXNOYWRhN3ljcUU2R3hxSG93MDVXWmo1aDVLYzJNS25hMVI4cVRVK0R4THZCUlZHbXhXL094RVg1dU51bmFoWXEwMVpSV0ovT3hCL0JqMHhlZkVFWjUyWUdOZFhYQWNnSStvMUJONXAxRFBXR1E4OXlBVkE1bWFnbjZ2RGEvZk5lQU1HdDR3SWV4MXZLZGlJSGFVNi9MM3c2WEtJcEdDak5LQlcxTVJVUCt5eUhhdjU0VkJRcHlhUk9XOEhuR3BMdmZhbWp0dzYvdWF1TklPT3pLRXgxQVQwRDdKRVZEblZOV1pvNk15YkNPMVY1dFhWSVRzcUdOVkJLUWlZdS9RbXEvc1hKWGxCN2FHSFFCY3FMbGNZblJ2N2V0bXVLM0w0aExEb0l2VTIwek5SZXZHanR0NzZXcnJYdGZtRUhuT1E4YWF5RHRiNE1IRUZGUmI5Q21jaHhsYk9ZZlVZZGN4dkRneHVtYnlLZVU2QUtuOFhjbEZyQm1ybStuV1JuTlBlQTdaSlRaeHpoZHpVNW9KcS9Sd3dCZ2taSXIzcnMzTGppcTZ0aXZxc1BRTGgyV2pFN01NVDI4WUd2d2dBS054YVBnenI0RUZzcG95M2lFeElBcWREcklYVmUvZUhpdElwY1E0TEwzdmUraVpydHhrdUl4RXdkeVkvQUFpZkRhdDVRaWJ6c2N0MCtIemhuRjJQWFBJS01iZTQyZHZNWkE4UlRhYWZTMzBZTldRSm5wUzJlTTk4UWgvTytRUnB4dHdnQURsYkZPZlhJNjl1UTB6K1Z5Mll3NGJ6Vi9yaFhXUDZXZllJK2RpYjA5RkZ4TUxRaW4wWG13YmlzL2NQaGxDMzBlSHczQzV0cEVXdDFrQTN6ekFuVGpjdDJtdzU1TFl3eHNra3cyNXoycHp6Z2VFdWRtcXJMVTFSYlJWK1J6cFRxSGhUOXVxL0JoTjdLTnd2ZE9VTVl2MDhOdnM5bVVRSWp2UTBZUmhXNzBMY2h2emsxdTU1VGhnZTc2TUR2WTl4ZVRnR3Q0ME11VlprMGUxYm4razFMUGZNWVYrVEc2TjltRW1ZVVp5Zm9FWU05S1RlYmNkVDQ3VDJVZEtNMU5WR2J6SU9kTjRHM2liMmZCdmNFUGdGZk5udDRJVHoxa2FId1A3WVZDMmwzcUNMaitpc1VlYWNtdUxIcFg5Yk5OdFpTOVEyYTJMWUdvaXhvYm1GSHFoNGMyUUlMV25SeDA4b2I2Mi9MakdQbjY0TzJSd0NNU0hMdDJxbHhxZ3kwRjFsMTJNak5FNHlGellaV3AxMlZXUVh3UWlXZVZKajZZTVUwMit2VUFtbWlsTFRhNk0wdEdRZHBQeXhkYkhBSUc4bzMyRGkrRWdxNnBlMmoxcnNoc2wrTndKUTFlVHQzdkh1Tmg3cjd5bkcxVWVRNE0vckZZRFQ5b2gxbEs5ckpMb1JTQytYRitxQ3RKUEhrTWtNMFYvdkRHNldHL2JXY1JrZEV4NUZpSlRWTVRIM0ViUGxxWThkaTNaMlJnQ05sMUR2RGNCdHEyNUdEWmZWamV2QTVPKzBMOUc1bDE5N1pvZ1JScTlMTXd2Wm1wd3dlenhmb1pvRFp1QXVjbGZod04yL1JBL3JjcjJVdzJac0RYZk05SzVKaDZDOHpqU1pLeGlSNklnN1l5YS8xVXNYYzVrZFBveXQwS3U5NVhaRFlKZjVqN05YQmhUekVwNU1YeUdOZGhZYnlsY3RSZmlhRnN5VndmSmpKZ2F5WXlWMEx3ZVlVMTlkTmJRT0luRzl0dm92Qk1UNzdDcll6SnZ4N3hYdjZ3b2VBVklleGNxMXMvSEhXTmV2N0RKMmZxOUpuZTJoakJzYS9jUVgwNFkzdlJIODVsMnZnWnBERFZrYnJJTjg0M2F4M2hTelIwNzJ4VW1IeEV0TTNTT3NOak9YWWtiMVF1aDJwMEoyQVV4eEhPWDNnOGFMb01POG9DSzZOeS9LQzZQV2I0b2F4eUxYQm9lSFNQY29UTklMcTRIaWE0Z3ZOL3M4YzB5SHdQYjNIVkQ3S2w3TFRYWWRvVi9HdXo0TDAyZXRtZllmVFdiYTdLSzFybXZGc3kzZG5aL1UxRmphbTZoaVFjUmJuZUhSZWJhMEVIamZjaU1JSDA0aG9EdGQ0QTNoVFYvWjBXUVVHTVYrN0kwNnBjMDVNSmdWUldwclF2VTd5bDNxQzljdEVXZnlIMWRKbU5VRERBVyt6QWhaUUNaWHJJVE1kRlZEY1hLK01wNFkxRGpVZmZOdHNIQ2xYcG9yTU50Y0dRQld1TUR6N1dOTmtKNDJRQ2JMVE5EM1JDa0ZEc05oRm1vSW9GQkZBZkN4T282TEJZYStIQzVkWjNVSEtGMVAwTGc5bmI3dWkvZWMxSmxrbmJWRnZKbmFNMlJwb2lKVVR2NG1pQjVSRzhkSExxRENTdUNoKzgwMlQycDZnMlhOQ0pqQXp4NFFTSlh6aE45NSt3eUJTcFhuSzZta2FsTUVhUEEvdWNYTTdXdjFibjljUWZoblRDbE52YTd6cnJqamFsd1dNZ2g1cWdKTUgwOUErbVl1Ujh0aTR4UWJpN0VZVnlMT3NrZE9saTRHMTBwM2J2YmtqTGZxUWFCTjhickl2N3ZyVzJ5dzdiS09uaXV5WnhENnhrQnI5OEJJelJYNUlvdzYxczZrN3ZBbHFzUlpsSHAzaW1QUWdPZHI1MDNkc0NJMnluVTUxZnNpeWdPVlVmVU5JTVRxeWxqbDZ3TksxR1JPRElkVTVnR1pKeDkzQnlNY3VnMDd4bjdMMm5reDMxcFRTV2Y1NnZYSUxyalEzZ3VSVndXc0RBOUtWVjkvTjdYbE50SUZLcnpURWhrMDFMbnQ1bmloaGcwOVU5SVpLNlUrMng0anoxUm1LYWFQRVEwNHFFemJIVE5IVmEwMGg2aUtkY1FwTldFNTNaR1duSENWWG1RTUhVTWwxc2k0Vys0WEFmd2VTUVNpY0xMN3JXVkczUU9kbFNwU3c3Z0hSWjMyWjFkZHBlTnp2Z2hXaWd1NTJjYjlHN0NjOFVZSTNwLzAwZ2pKa1IwV0tWSE94SkhYQWJIRllrYWtwQ0NIbXB1MlFkVWhSSENmd25HcUQzMURhTXozR2hqZnhOUHU4VThDQ2JhOXNXK2lZUDNwem9yUWNDTEpIS21wTmpla0Nna0xJL3VQY2xEaGtwQnU0TUxjVFIyVmZrbUlUS3duK3BLU0NLNzNONzYwK2dtMGVYM1VhNzAxTlkvYVZ6bnJNLzcwdzVWem5MZU9SWXFNdWJ0WURyRVVYb3ZDemh4cThiaHAxZEZOdTlGRDM0MUxreGtOR0RsZVJCakpmWGVUSTJ1dE1YMDNEMFVzZFJ2NWk5WUVXM1N0NnAzTFZWZWsvR0xyUTBFZWw0RVl2UnAwaUhqNUZrNjJaakxJakFJM3p2Zmo5SGVROE1ELzFmaDUwM09DcUhMcUZGUEdTRURTc3FpTXpOZFlGWFY0NGk4YnozOWNkTGE2REN4b3RibGw1YnUrMEdzeDI3Z2YxNWJEKzVqbGhkeEdzWDZTbyt0OVNrSXZOWkpxeHdtaHZxdHJiOFNLNHBibHc4NmpLeW5reFpKYXBobTZSQ29EVmhiZW15MUx1TjFZcDNzWndXUlR2RTZnTkJhWjNrWnRIT3JkZEtpK1NJRGtpNUN1eGFwRUUvRVJQaG9RUXN2SDZlL3RDNWIrSUhWT21sWkVVNDVzbnpkZ0paSmx2RjAwaUxwR1h5V0dGSkpCaUh2V2lldHRXVzdVYnhPeVVyV0ZyVDB5SnFXbWpaa2krUmpTeGwwOHljRTFPVWtEL0k4djJNb1EvdHMwekdzV08rMlRsb3IxemRibDYyN2JGazVoQ2E2WWNIV1phdlNyN1Q2S0VqV3dNcm53ZEFpNjBZTE1jMjFGVVZrYjNvU081LzEyR2xkdG9xa0lES0d0ZDVZWm83UnFIWDUreDhuclhVQTY4bGRrYU92U3czUnN2Q1QxdFBUU1NzQ2p1VmhRdzVibk9JS3NOTkFrenVPdUF4czBYUGE1bWh3TVVuNzJGS2NLTk9sTGtpeE91OXRnQWMyMm1qc2FQNXRmUE1SYlBKK3FSaGh4a1hDSTkxUDdzRE5MRlhSeGQ0VlY1Vm5LNTE0cGh4anlLWDRVc0dmaFpweTQzNXlPUnIrUzlxV1BKVXVWcnlvWjBoMHQ4VnRIYjBScXp6TGIvREVpTnl3N2ptcTNRay9jQTk2d05CWVdHRWcvVldGYzFRUFJtamRhSjBUdkkrbVVIdmNQdmRza0hFcXd0QlZzcjJOeGpqODJCUWdXdWVGT0lxb1Z5QXpZc3JQanNLVXZQZUdxeXlZUTVVZmI0R0huZVk0d2hMaGs0WlJSNFVYWVZ4T1E4Q0dRNUdtZ1BkUlNxbkJmNmNrT0FqQnVTSGtmMDdhYUFvMktxcnZsSnRzMzNRdmUzai9yUkk4VnFSVTRIZmx2WVB1TE5YbG5rL1d3VGttVmh6UDhUdkZkUUp6Tk51QzNYdEV0MEFaM3F5djc5NnZSTDhkMWNZdlVnV1dnVzJsNDdhbGNCRFR2VDl0QTZTc0VSZ2d4UndINGVCM3NHZE1wRWRnZHRycmE3NWYvSjRIKzNPUWxJTFhyUjlHOFFTU01jZjh1RDhaQktXQXVuRlQ2c1FyeDQrZGlSSnNKM2ZRdkI1R3NUcnZYTnp3N1o2aVJOdkpSL1h4UVNxOWI0S2JqNVFPS1RVOWFWWDJKbEg2ZFhIdzBGeThRTFFEL0xGakVab0lzWmQxdjgwT2UyYzlnTThUVWs1TVFVb05GNyt6WlBZcXRwYUQrSlBVRHVTMGs2L0wyZzJpNlhMWUw3MFBQNmUzYnRuemxpbEREem5OMVcrOGYvelpBcDdrNjhxMERmd1YzaSs1S01Qd0tXN1hNYzR5cjZ5RThTekNNZzdHMi9yYzFyWkNJNlZncHRmQis1cDNOaW9MMyt1aldSdU1ic0pQN3Z1Tk1ueTh1MDVYWncyMFNCU3g0MmNuMXVYZWpTYjNmRk93RVd3Zkg4bzhBS2RIWmNGSXg5ZHF5REM1RTZSRTY1THplcVBzMDJVRlpxODgwL2s1bUR2R1JNN29xdlBiRGI5bGI1Uk82VDJCUmVHeHpwd08rWHIyb21WcU9DcnZrWHExYjkwU2JJL0lCZksrR25teTl4N1RlcjV2ajZZRjhXSVZYcStUdytXeG42RS91a2FodjZObjdPdHhTdVpicXZkSW50d2U1bk4rWXorYTFqbUdwZ2VoeVVycFlacW8wemFGanlLdGRGbEtqdkpZditidEgxV0NvL2Y0TjJEZjc4dTY1Mm5pSzNuUWkraUpqZzEzb0N0QjRMNlNad2hJUitSMm4zZkJadEo1QlBkcFJIanhIdDJnT1pBaGlveXZXWWhvS3d2aS9hYXpPdThWOGdvK0k3c0lEanBJZnQyeWo0NHV0NC9MVHE4VEdxdEhhSGdtMG44dXhJL0RSanJScUdQd0xjY0U3QlRoYkxjSEcyK1lBbTlJOVZOeVkvTnFIdHg4emhCdVFvQjR4VkNhejVWOXZVdFZ4cW1xRU5sRmI3RmV2ZGNpS0xrcXAyczhsTklMMXIvL2x2d05lSktIOUdUOUNpYm9QSmplTUhvZEhaOEg4ZzdyTG11WmRXTFFhWWZYaDgrTmM0dDByaVA4OUZWdzlXY2JuWlVTYVRpNzJhY3Z2QjhmMlNrWmo5YmxUc2RBODMxVXQ2V2c4c3g1WHRCdm84UG14K3RaSmIwcUMvQjdwZTFCTHQxK3FGN3RaVTY2UFJ5N0J0dVBOSG1ZbEdWTmczNkxMOHRtKzFFZlpCK2VsSmlFTnhuaWlqci9DSXcrQTU4TFZQbmNWUXErUUNKb1g2bTN2UHE4K2FXZy9HVmd5K200Y000L3AvT1cyKzdSOEhpRDdGUzBweUlCb2RoYlBmdnd2N0JQVExPYU1tMi9ZSjlGMjlmdXM5ay84UTAyV0RzcFpHKzRweFBuTUNvdU4ydG42em0rUFhZMGdhYlplc1BvdnE2MzBBRElpcTVjOXc5VkhkbEVWdUdFbU53M1FkUFY4ZDhOMFdCajh6VzZlQ1ZpOEpXNms5dzUzeWp6YUVQL2JlQUpKRGpnMi9TSnlwNi9yLzFkcyswYUl2TmV2WmRqZGxiVmdmNWZzT2YzTWk1dUM3cytDNmg0bmUyK2F3Z0MrZjdudFdUUFArdFRPaTZEZkVQb3Uyb0Rubk1jNFA1Y24vZmIxNjJUMW9NTHEzV1Q4SU96V3RXdFV3ZVVZbzdFbEZhUXlWeTFPQ0hoV0dXSHJhMTUvVlFja2piajdvME52UDdHck1aK0orTFZsVzBJa29QdmFOUEJXaFE2K0U1WlUyNXNWZTcxUkdFYTZQTGpxaEpJTnorLzV0MGJ1K29LSTlVNWludzlMb3NUMm9tQ3N6R0VXeHU3bmVkYkc3RHZjVzYzTmVjQ1ZkR2dLUFEyK2QzY25DdTduWHNUbCtQTTBRem5uUnZlZTl2b3pnSk5FUXM0MEJ4ejdNSk51ZERrejY5eFJTWkVKbDI0bTFSalB6YlhybWhiS1ZkM2JkdWY1NGlONXVvSVladnljRVhVSG1tTDFxN054eVk2a3RuNDEybC9aeWszbXlLT2kvdE5GS1lPRUlhdUxqK0doSDBPK3RRTjVtajg4ZjRUTm1hUGphRjJ4eEJYTDZMdU1sVW1SODlVdUJWK0R0djJ3MjJJcThXSXZMaWVkS2M5a05JWSs5SE5SdStxRzNNa0pkcjhDQXdPamh0Y2l5bUg4MnBGb1pQbmF1T0tVb1JXVmxsMUszek1oV0dxemZPNGhGV1crMkI2L2JVMnovTEZieExleDVVbmJOR05OZ1JmTkdCNEZPMFZUQkEvdG9rYWdmRFN2RmZzdXAra3diSCt1WG84SWFMVW9XS3lBNFJaL2p5TFI2RnUvNDRtdkhlVk9UckN4WHJ4SFNuZnI4VFp2ZW5jOVQwUzJHeHcwaFhiRHpYaFcra1pQNmM0dXQvYkg4WkhOOHM3ZVAvWE45RW1GblhaR1Nmbm9CeHdTVmdnelUrd2c5Z0w5d011ZDVveWF5TitUQUl0QndrUWhpbGlaa2dXZ0xSWGVwK1h5aUdGSzRiVHRhNE1iRjN1c2FyOEdHb1pFOXdGT09sR1U4YXAwUlZ0WFpBUTBYYU5Mazc0M1psQ2Z5c0t1QXhORDBjdUkvMnVWaDVuUE1yMXZsSXlOVmQ2aitibXRwcDgyL2crTDV2alZ3bzVsQUx2S3BtS0syTG5rZjJYQWc1S0pkR3l0cVZNd3RFWWFxeDBmaWZqUUlnanZ0LzJYM1g5UnVSbkdGWjdHWk5aSnVob0NrMStzQUpzSElJUkI3VmlqUzRwNEVFU2gzVGx4aWJGUGE3czJWWHZUaFFlSGRXVElwRjNJcU5yUXVCTkhjRGVJMkhVSnZqY0lsajVPaTVuaE11aUJaYkNCWnJjMjAxNExqRlNibVYwWjd2cnVYZ29pOUkzK1VGZ0NGSlM3R0hBM3FSdnNBK2huMmlzbEdMaEk1L2IweVhOQ3ZTR1M3TDJnMnVDWUo2UHV5cGxqU1FBOTYvZUwxVXlKL21CUFI2K3h6UUVjR1QrYktlemNBc1FjNlg3UTdZR1VoSW9MWVFnQzRhajJZdmFuS04zYWJlMlJFdmVWZlEydDBJL3BFQkJLWU8zY2QwSHN6UytlZTNGblNxUEUrNW9zbDBqYkkvaXREaEwrUjRDRGEvRDhUWGwxcDVnWFkrREtnbG1YbWt5dlc4bkFjdGhjL1l4OXg0cExScUZJem5YOVl6ZVNuWnJub1JONGJMU2hlR3VndTlTa1BSK2tadGVKYk9BSk9UbGlrMWxYbDFXeVZuam5VQlZwaE5OV2RtVFVuQnh3ZlNSalR3TDBUaW1NSXdCemg0NWlqYzBYcVV3elRVdXVabkJzMWNFK2MwSHJvSHRuOGZkSVZpTlIwWFdVMlUvOTRRM1hNOUprWm9YWlJEdkJYTlZnaEtwajY3amdKY2xTY1lGSCtnVUdSczBvWStVOHBwdDV2NTBZN2hsbmxHWE8vak1aWmt6dHRFMUUwQkxWTmFVWWNma2tmS0tzNFFpWGRHd1FsM0lISE9IK0NYb1ZzOXJyUlJrWHVpamtCR2NnOWFGNk81YWlLR2wzSlRsVlZpVnFRZEtGQjdNNUhsWjJiR21MSXpEZ2U0SXJqUXJMZU1MTkdCNVAyZ3VDeHF2OHFPbTVOVnNqS2F5ZnBYc25vYUtZRVZHMlhtY0dSMUZjYUJpM29iTXMzb1cwZEpnZXdteUIzRVFhRllFSklzOW9VSGJXWUJmOVd5VVNtMlN3TCttVXBHaytFcWVvRkRCN1g3N3JNRE5zN0J2RG1BbCtKNHRqZTRneVlMVEQyZUkwdURtdkxBUE1TQ08wa0ZwRFJNNVp2K2hnWmZUZ0NGTHFZWjVNMDI0OFdjTzhFeG9WdU9XN0RHQmQvZ0NXbmxmOExzYTNRZ0VONlNBVG1EclhSVm5PNVpLWFA1V0xvUWlMa1czU0J3ZmJLNWRUdEdWV1dCMHBUWkpFTUQ3bFhWbEd1Wk9BUDZacEh3UDZlaGk0UVFZM2RpYUJ4T2s2MXVlbE9aOEVsZmhJN1NCeTVrS2NJZHgxOUZDd0VKaTFJeFdGNkxnaEpvd2c0YmZiaXEvU1l2aFhWWG84WjZWSW9SWFhBV0RoVzFkNkhkTW5uTXlod3FwTVBLNG8zb1lUZkx2TFRVcUE5UjVYcWl0MXIrTU04N0hCZk93dzRRNFpvQW5KVlU1TUZpUkFtN25XRzdyck5SRGVrL0pubmd2Q3VGR2w4OXQwU1dKNU9XZzRsclZGM3dHSi94Z3BjclRwYVpNZDdlWi81SEhOc2lxeVU1QitnZlNiZWE0Y3NtK3prRHBycHdzdHNNRmVMcXpEWEN4M0ZycE1rNmlpM0dDeUJYUkI1QmVuZEgwYzdwRHlXNnAwVzdWN3NxTG1lR3FObFY1aUlzS1V0M3F2NTdOU29zSTVuWmVsbzBzU0krbEFvaEZzY041RHdLMlgwcndPSnJSU2t0N3Y3aDQ0UXV6WEcvM3N1R1B5WGlTTEpEekZWeDVSc3JvcTU0ZG1oVnBvdTBheDJncU1QaWRza3p2OS8zaTBZRXMyS2h5cHFVcE5BUnBhUXI5dENSVGNsN3lvRlFMeERVVTRZT0FmZTgydzNBR2dmQzRzZVFPL0lhTVk5dGlhM1F2RExkZ2RMTXhsMWVseEpueVhOOW43NFd0dDBkdmUvWlpmYTlVWDhnVFZjY0N3cE8wQSswc1RubmJXTVRyYUFuYm1sMTNyTW9xY1hDUkxJY0REaTVTTTVzby9GeGJVNXkyS0pnYnhJQk13VW1OcnVUcjJRSnhhUXVxNkFtUFVDVUd3ODVnTzFBVWlnMVZuUkpjeC9Da25jb090NXFNcy9BQ1haNEc0aEJ5ZC9lNFBBWW0raU8xc21zMXRVVjdnaERrUi9hQlVtRzBMQlptNk1UUXJocWhlK00xR044bHdGSkhSQ2U3MUIyc0puN3hHNWZKR25YNkZRVUtsOW5pK2c5M2RjV0tFQVhOaHFzd3lRS0p1QmE0M1l6MHdRb2dBOGlENThUUlFNcUc3Um5wZmxsSWpUZEdkNGEvZHdINFhtWHY5OWxZcEFZK2hUM1hOanJRTWVUdG5uT3cvQjBCWE4rZk1zbWFVbHgza09ZS0J1cFRyL0w2VE45NlNUWlNXcm11Rkh5c3dybSs3bjBsZ2xTejNic0FITkdzTDR6ejNzYmttNXk5ZTMwUXd6QVVwVlI2NHhrbmEyUDVPTXBJUzh5bEFwZG1wMnV3VjVibDJYNDF3MFRrYXpYcmQ1bEJsNWZxc01YcTl4QjJvbHNvU29YalJheWZzeTM5Ym9JcjhyUHNkd1BEQ2xlYXdrVkdGOFlhK1hhR25aV2dKczZrdWdPcUtselFQdVJPWi84c0hYUmc3ZmYvTDhGOW41WW9IV3NDOUhFQXF5QXRTV205SEJkdStYa0RIWkdBYkhmZ1p0bjRwUW9EYnZGYmJCUTZkU09WT3B5Szc1YzA4TTZzaW10cHYyN2RJWmZ6TExmRXZ3bzRiQTEyeHIwVkRTSkZYVXNMeHlvT2tNblc3OWJXU1huOXhGM2hRRFVhdEdPUFIvbTNQSjR0azBkUzhYemRCMm10WG9lWWNsazlBM0luanRWYmN5Y0svYTZScWFyZXRFZnJrQ2ZrUGNuTk5tZ3h2K0lMRllONG9tRDF1T2lIMUNIaE1hU1NHaHJ6OCt2eUYyandGeUdxcW1QZTkyaUJMZmRRb1NmQ2hkWHVhcitBUFoyWFFPZVBQQXNTSno4ZVNwaHNUa01zSlJ3R3dMMDhPK3V3djUyMlQ5dW5uY3Z6M2tXM2Y0YS9aQlcxbmtzcEJPbHA5Z1dzVXpjNDIzUjBHRHA2cHlsM3NLazlUU0ZzemhaMDRqaU1Mcy9PU0lLbzlhaDdJYlJPZzdXTkUvMDgzWGNmOEE1Yjc5NjlXL2ovWXVZNENmR1NxWDFvNit4QWpjV0ZYMnpua3RsMEZ2N0s5YzFMSms4c1hQalpWN3d1Rno2RFA3MTF5U3lLVk1SRkN6MHVNbHFqUy9LUk1zZUMzbW5rbkdWcGtUVG00NUpaV1ZaSW11aHJPd0RtS2ZvblhBZExCSW9vOWNHN0lDUURNWi9YaVc5OXdNbXVKeVREbFB5eDhMOTJzLzg2OFAwNEdOZ1I0L3BNSEdUZm5vdVkySEVqWmw3Smh6MWhkQmdGcU5YYThvS054ZGhyUkJXTS9oQmJhMGIzbWNSM3llZnVUZzhCdGpwZ0kzUkxIMlpqaW0rZC9RMmdyaWR4NEtGbFZ6ZHhGNndzLzVMNVJ0UTBnNHZIaUxyUncrT1Fxbi9RN3pqazhsR0tPS1JMNWo4RVBQOWk3aHdyKzY1ZjhOQk1MeWY0dzNPWVV2NGRNZXNnaUl2WlRwa0JBeTNkZEgyYitSL0cwMlBnV0JHait5bURQejVSYWtnbXpLWXRjbjRaM1RlWnlBSnJLNDRZeTdkZDM0b1lKNEFtZ3haK3dpQUtkS3lVY2ZTTnhmZ0JRejYreU9UTUx6MWxCbkdzQXdlOURHTEhXbWY3aVIwOVpuVFRqQmczcHRPSGV1d3dpMWFVUm1mRnR3SFBmbDIwbUM5TW1aMHlINWpmRnpTN2ZORTZZUmF0dGFXYjVGY1NtdmpwSDh4VFpkRC9PVVBEWW9xSkRneElCam5XOFd5MWVmUEZuSzAyWjNIaVcwY1gxVGhZaHExQkVqc01HZXlFV1FlUVlpMzdoQ09qcnkyS0Y1T3dpMDJ3c2hnZEFDdUtUaHZXcFNleDh4VWd3dCtWL0Rwa29kOWtoZVIzbEpoQjB6VDFUMWQrKzJ3SDVvaWk0Q3h3VGZCZFprREFJb2ZncllaL01aL0w2NnRWZVJ4K2pEWWVyTjBkWnVLbnEvY1IwUjl5N2dlVEtMYldzd0JhejB1S0h5ME4xZ20weUV6dkdEMTBoWFdRaE5FbGdtU0Rrck5vL1VFbXpOWlNhb21ZQTMyN3NkWUdlZ1BkS0Q1aHRvaDUvdEUwUStOd0JmODZZV2dkQy9yWjAraFZ3K3RoR0RVTVR6NVc2MW12SFc1dG1ZNGVneUE4SmI5TzNhQVJGc1h5RjYyVFJZc0lBTUwrTXhaNnNzQ2xJL1llWm13SC8xR2MxYUl0a1YrSDMyTU9odDh1dHpFNmhNMWQ5MTdTZm0rQnZmd3p2WFhvMmxaOHdwU0dQRUduR3YxRGp1TUpRdzR1N3ZVdjVwTVBVL3FFZVFnZ0RMWVJZMFhCS2ExSVFxV25IdVBQM0JhbFVCaWcrd3lBRnRMaFFxclBvUllSZElIRnVCRmp1aEVlNEhSL1E5WmpiSzE5SGI2ak1yc1p3ZlJsSEt3UmZXWjk2Tk92M3ZJUDVrS2M2eVBGNW0vSWpBSm96YXlIUytaTGhwa2plenRoOWpaMlV0L0UwOEtQRW1OcGdSZ2g1TXNDbDRWWnRDNFhyWm9Hajg0RjZvdmZWYXJsNUsrSUlVWGZrdzhsdDU1K0VQSmVKanYrVGxiR0libnkveDRmeFd5QUhQVWFCL2lCeFBQaUkvKzNvcUd2WVFkL2Z6Nnc5OTNJS2txcDBoTTFlcU55YnA2YmlUUGlIWHNPczFGb0FmeW1QUHNsOC9zQnk3Z3VEVisxdi9MbkdhdDd5eHNkM2R3ZGJmV010d0FFYTZ1SlpDbE9TbnNPOWJYdVdiRzF6dWoySGZPRmpKWjljWDV0L1pXNGE4dThaTENUc2RacTVRZGJuNVFTaTA0WWZEbUs1bHEwNmcySmFjZ1RoYVRVOHN2VGZ0dHFrYlppM04vL3FMY3M2YXhOcmJMaDR0ajE3WWc4WldpNzdDK0dBWUVYQnI3bHg1ZE1Camp5WDQ3Q1VtUE12UWpLRnFSR0crRUEyWC9VczRuZUhuUnQxbnJVcXVXaHJ2dmw4cXA5YW9YeEdqaFM5bCt0amhwcVNSN1ZGb0ZaZGV3Q3ZKREtmb21WaVRvV0VxSGFtY0VlZ2lPTFlHb292Y3p3VjJaRERCTWtjWmpFQlNWU3lrbGk1d3BMa1J2VTkycGpyV2RJMmdBWFdtWTJTNFh6N3d2UzBrRWk3Y2x4R2xTSHpsNHVvOEQvalBmOGI0U0RPSWxPUWVDYkxtYkx2Ly92ei8vZmFaeUcxb2NQaTFhK2tIbUM2ZnNoZ1l2V0wzL1FYdjgrdXBHSkhzVlg2M1d3L3J2c1lhaGppS0wxZTFZVTZiWlYyMENCLzJKUzRzQjhTNlJjSDV6bE8rUG44UGJlQ0ZYZlpXZGZoVFdrQ254dm5CSE4vSWRqREUzN0hmSDFqYnQ2Rmx0SWIvNmVwMnNzMzMwU1AvSS8rR2cxN2VxTmtQVDJHM29sanQ3NkxPMXQ2QWNjcFAwZGZTL3NmTy96UTh5c3Q4VEg1L3pHN1RzaWdDejdqWUQrelNzK0FHVmswMUxsREVjTzVHcmkyZ3FEeUkyRGRWclNISk0xUkNyaHNjaURzcGFZM2J5WGl5YVgzeDlTdTB0MWxQUHUyYnU4eithY1BzRFJtNWtWbFYrS01zeVhMKytZczE4Wllza3dzZlVZTTNaZ1JVenNySVBFZHBpL2tnQzFqNE54RlBnTXRQU05GVEZSNE9VK1Znd1JIU0JMaWtsOEt3SjZhSmtuek5aeGdjT29nNXNKczdhd2xYM0svSHIyOUZTZTE3UWVYTjlpRnFXNjJkR2l4YndydGNMdDFycHZXOHhQS3lzOVlYN0NPMkV1UHpDMkZUT25tVFc0TjhoLzBPajR4dDkwUWN4VUozWWZHRWVQaU5YQi9IUWEwaDhySzJXZW5yNThJWnZPL3I1a2lpZGs4cWVuRS9UTThzM2F1T2pKdTZjblp1OWh0ZGxQZE1MTEQweTRkdjJZT1MyczBkUE1hRHZOamJEVHVxSEVMRnBuaTFabFVDWU9WTjJEalNPVkdoTHFLdTJvM0o2OExMVXUyN2dIK3BTYmxIcFdqTjREWFN0dFNuMXJSakR1N1Q0d2ZsQ0hVNlVaOC9UMCt4K05TQ0hVYzd4cmNkb3l2bFFzT1NPeFUvU2kwcmJpWnpqUUFiK3Q5U283elREdTZMSGNJMkpNdW90V051Q2lWU0Y0UWtXTFZrNVBUMGZvcnVRd09BVFJVcFBYUUxQYTdjZENjcys2L3NLWXJvMU0vZEFDaXhhenlEK0hoZi9JbjFiN1RiRjNEM3R2bU5NUzUxaTA2Qy9NVDhpYWZqUW1zUnNpTUFkZlA5SFB4eUJTYW9kN252N3ljc0w2MjNuL3JDajR4L24zRmM0L0NyZC9mSDkvSDk4ZjhiSFA0MkJ0M1JCRnRFa3picmlneHBjOFpaMTRYb3owTllxeGJxWkhqSTdTTWtuVC8rNGlHeTJNYkg0eXh6ZEM4Nm95Mk5zRHRMclliNExwMnkyMUJOWi9MS0YvTEtGL0xLRi9MS0YvTEtGL0xLRi9MS0ZYVzBLMFN1RDN0WVBleGdhS25qT0N5bEc1QjFxK3pCSTVabHU4MXJKNHZWM3hVcXZpUlRiRkVZdmlPWHZpR1d2aVJiWkVqWUhnM0xSTFpuRWtPYTA4eWY1SDZuRFkzVG9JU0JCVWxHWVJkcVliNTdGMitBZElEQ04xQW1qaHYxd1R3U0JPODdnM3duYkxueGE4WkVoY1Z3bSswTTNpaGRmV0NiSkovemhzSHVWYmZNdjdqbEpxM0hlOThpamg1MDF1UGQ1aTNjOWVMeEZENHp1Rm84enJnMzluRE94dDVvMHc4WmI3T0lBUk80anJwZ3RXcEhNVjkvTERjZFczNkhQMkt6TmZ1U0hqK2hzZHVqU0I3WkxSZmNaQ29HQWNhMjB4MnlDQkpoUEZRY2hZRzJ1ZFV1bFFObUh3L0ZSb29Pa3JaZ1paM01vTlE4dHNmTG12UnNVMUpScTFZcGlmc0txRWR0ZXNQSkZXVkpuN2VXM1oxdU9OSGdPSFdiVCsvOS8xZDd2MnUvNGZQLy8ranY3Nk5YdjB5Ly8raE1RN0d1cVgybGdNODlPZmFNTElpb3N0a0dVc1dyRmpZWUF4Ym9SbjFKbVAwemtERWNkbGZvYkIxbG9EUGJJWWFNVm9UeWRJR1hOamtrdm1wS0ZqK2RFSlR2RUw0dWlYa2dWRFpyWmdaS0d0MkRIek03VDhiSGtYM2E5ZElReDhHeWMrNkQ0YXBUQlVEMDV0L1VVSHlpbnJ0Q1lCdjNZdE9Fa2plQ0JaR0hoSW1wcGJpcVE5c0NoSGovWld0Uysxdm5aaDJVaU02NU1WTmEvanlPZ1o1WkxSZjBaMk9mNi8wMExyckZyalNNZXNXSDhOTFdwTEtOa2hkZHVtZE9JY1BTb1E5YkpqNXg4Q1lIYW1IRDI2dHRLS3VwNEo5VHZYczZKWTk4SkY2K2dwcWl5ckJKL1NrUGdJUlExd0tGQmVWWEIrd1Rybks4QlVUMGd1K0hjcEtSazlyQ2paaFlPcXVIQ2cxUFF1eTNiRHpYQVA0b2pBbnFLYzVobzVNRTVLeGxZQkUyejlDSitLVWphd0hqTnVqSlFnNkc2c2lORXArLzEzeEVBOXFpUW5WL2t4ZFJSbFBGTVBRd1NCbjFkV0d1Vmsrc3NMemphMmJGNHZFQnNWa3dQZ0xIeEtOV080eVJBdVZselQyOHN1bDcyY0JPTHdhYkt3TWdMT3N4UytmQ25OVWRWWjh5bHlHNHJhRDc0RmF1cCticlkwTEp5K0t5KzRhalZVYUNmdlZXbFRnOUpCSUg0VCtnNW9NNGZSbU0zOWJyWDVCNGRmR005YTJ4YnpNL1ZEeFByYXR1SnBTY1pScVg0UXgvL0pxS0NPN0FLOFNHc3MvNTFuMEh3cEdkVnNmdGVZY3gzWmpaMGdpWEVxb3V2YmtodTVKSFhrNUVBZERSOHBmMW1GZ1loNWNIMGR1anRyWFhWbGsxNlh6SmU5Y1M4Wnh6Vk55MzlXY3AzOXlnd0txcGxiMEFKby9pMWRzRTRLTHpBUHVnc0pzOFIxT1h4Z1lZYVo4Y2RTKzhKaFpsc3gwdFdZL0RxNnJzTmlGeTVpbHhVMnlmeUhXUWF1ejJEVGRzLzdWV08ySjh4UFZXL3U1WWRpb0hJZm9zMGdlVm9WaWovdEtiVS9SUmtRTWptK2FHRWdUREpKU1Vqc2tIek02R3lQbkVwTEo5bXdhSzJGUk1EMitIRk84cHpYcXVBbG1lZEtwTmg2b1lBdE1SWGlxVVZxS1Zuc29tVkZBZGJRVHEwb3FIbG9LNmM3VytYTWVyaXNYelpWcHlJakYvUzg1eU1yRzVIVWdWSytKQ2RYOFFjRldpbCt1M1JaMER3Q0pjYW16alduL1Y3LzRUcndhcGZaQVU1MEc3b1dOUFBzdVpJT2RNSTAxYkE1S1ptdHAyNXNlZEhKL3NuTXVDMGwwYWZ5Z2ltZE4rRnNmMWNsNS9rMzcwZ1B3K2lzMk5iSGZPZzMyVkxGQ3Fqa3VWUTArVWEwWm5LOXlpU2FYT3AxRnZtYXYzKzBQN280MWQvdWx5NmYxbVl2WjRQbnV1SzRydmlaYTZSVEk1dktEVVpwKzR1ajliK3FubGtDaWtYcmJzK2h5dXhSMndGSDRHdVdmT2pzNWlKa244YWZGbjdycExYSmFwdDFTdVhMU1BVNXZNUFcwLzhKQUFELy80eUJKR3R0dWdBQQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-25T20:20:33Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798230034"
    name: zae-vault
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: 5c5573a3b2784b7332964d1f2382435b
  name: sh.helm.release.v1.zae-vault.v1
  namespace: zaentrum
  resourceVersion: "751"
  uid: 72651db3-35cc-4ee2-bd7c-6bd4c2bdaa0e
type: helm.sh/release.v1
---
apiVersion: v1
data:
  release: SDRzSUFBQUFBQUFDLyt5OWE1T2lTTGMyL0ZjbTZ2UGNNNEJGVHpzUis0TllnbEJLdFZoeWVwOG5uaURCRmpSQnBnUVZkOXovL1kwOGNGSlFySzQ1N0gzWGg0bnBVb1FrYytYS2Riald0Zjc3SVhMQzVjUHZEeWRuK2ZEelF4Qjkzejc4L3Q4UDM0TzNYZkwvdkdVTXQ5blNlL2o5Z1dPNEwvOWl1WDl4L0N2SC9NNHh2elBNTDErNHIzMmUvNDM3YWovOC9BQ2RPMy9nTGVFeXdaZmlQM2J1V3hBbndUWjYrUDFCam5hSkErRlA3amFNMFVVUFB6L3NFaWRKZHcrL1B4U1ArUGtoMmlaTDlKRzJUWlBsVDc4NmNmQnJ2SDFMSFBqelQvUWZ2enB4L0pNVGVjWGZ1MldTQk5GcTk2dmplZHRvOTFPeS9RbDk4OU5YNXFmdDk1OFNmL25UZlBtMkQ5emxUeWRuK1M4bkRuNythZnYyMDI2Wi9CUkVxN2ZsYnZmTE1uSUFYSHIvbGJ5bHkxLytUelFQVnRGUFFZUWY0dnBMZDROdkVwQVhjTkQ3L1A1L29wL1EzWDZDMjFVUS9mU3ZmNlZ2OENjL1NlTGZmLzJWNVg3N2hmbUYrWVg5L1pGNVpQajhTbnlqL3hNOS9Qdm5COWQzM2hLMEl1RXljVHduY2RDL2EwdTJYNzd0eUxTaE96RVhrL25xTDhsTnQxSHl0b1Z3K2JiRG94MThrMy9hTGQvMnk3ZUhueCtjT05DTCsrdzUvRWxjZnVJdDkwdjQ4UFBESmdYTDh0UC9rekpNYi9sZjdDOWMveGZtWHd3YUx0eTZtNGZmb3hUQ254K1NaUmhEQnkvUi8xZU11Zmp3Vi9YbGRUVC9KVGttYU1UNHhSNld2VjBpU3pDVWg3eGhHVWZXTnFlcFpRcnhKTlJUeTFCMnRqRmJUVXkyUDR5UzN5WnpJYllESVFXOTJXb0NiUitNZGVobWZBeENMN05OOVhUeEc2anNQVk9EOHJEdnU5Sm03MHI5ekpQRTNXUTRLUC9OaVFkM0tQZ2duSzBtUFdIdlJwb1BodjJUYldxTVkvQ1JtL1Y5VzlMMklKcXVQT25yQ3Y5dU9IaWNEb1c5SFFpTUl5MVdDMDdQdkJDdTdibnd4VElXQ1I3L1VOaTdnWEN5emRrSzN5ZlVUMjdHUXhDS0FaRDB6VGRUeXp4amthTDNraVU5dFllRDVMdkpQQzg0R0lGQWlFRkF4bVJ4UHJTNDNjcVRmQ2hMTUhWN21nK2tvKzlKY0EvVzIyZDVpSis1QWxJL2NvekgxV1RPc201NFdDMTdPL1RjTlJqckczcytDSmFoQ0NlUm5vR2h2Sm9FUXYvN2JMdVN4N0Z2ejRXMUkrbHI1eEQvdHN5WWxXM3dHM25NOW9lci8vcXZoMy8vM0xDSS93OXQwVzIwakpKZmtoaldWbkwvdklvRldWTDN3QlQySU5SVGIraWRaRkdGYm1USEZxY0xGcWZ1UFlObkprTmhaSnZDRHZSZ1lwTy9uMlp6WVcyYkN1TVk2RnFSc2MzcHlrS2pFWVc5UFdMM0lJUU02TW5wY0NObWRrL0h2M05QMjVVYjl2ZmU4TEN5dUg3aVN2MFVmUzRQL2RnYlQxY09wL05vMXVTeHRyWG5Ba2NsREsxT2Foa3NkSHVDYjNHTEhSNXpwUG1Pd1VNM09Ld3NVNG5jN0VCV2V6eE5oOEYyajFhSFNLc0c3UkNteGF5RzFmZVZLOUk2MkZqR2NTYy9iZnZ5a004QTEyZEtxVVVyUUdaY2tmbzlFQXkrZkpzTEVaSVdSUkozWURoSWErOHpMdThKUWpHeDUvajZneHZDMUJ2U2NjemxWWDBzMVdlSUI0ZjhCcnJ6czNzUEZiUTdndW96M0o2NGM5RE9RV09YUkNTZEd5VFY4dERIdTQrTWtUK0Fuc3JZUFFXaTY0bDBiVmJGUEEyMWd4djJBN1NPTDJ0bTVVbDZCa0l4Vzg0SGdUUFdHSGNvcitSSXlBQ25RRGVUOHpIaVhZQ2VwWWQ2NW5KWXlsZmVldlRzY0RDMW43YmxibHVJYTR2cnN5Q2FQUU5EWnl4RDh6MXA5R1VZREZaNGpsNjNlQmNvRXU4RFk0SEhKZGZYL1lzOFRuNlRoM3oxTTN6ZFpNNGt3MUE4T0xvTjNVaU5BZmY0UlpiRWd6dWU3cXRqMFNUOUFLUStEd3c5OVFaeFlwdWFiMHNpWTcxdWkyZTlCTUp2eXl4Zk43cno4Smowa3l1SjYzeWNrN0R5V1hIZDBiZENmZWVlMFAwR0t6eUdJZi9tR1FwMFF4NTZrbjZhaEhBLzRmQTcwdmZSOEhQSmVxb0gyNWppT1hGRE5GYTR0c3hwZnQzZTR4N1R5dWY1SEdHWmNReHJwWXpWSTVBZ1U0eG5yREp1S0RLMjRmRXZxKzBLamNrYnd3TjZoMFdvcjkxUTl6MXBzWkl6NFhXeE9NYm8zMmdQZ0o1M2txVitDc2FiRmVCNEtJKzlETW1YaSs0eHhwb2RJbTFIbjMreWpTTzBldHJlWGVmdnpmcWVwRzVmSlRHd2plTXBmN1k4Rkh4M1BFaWRuaDdZcHBMYTZKN29STWo2N1hNLzFpQXdoWjFsYWpDL3o3bjhrR2VlemYxN24wZCtWOHdwNk1uRi9uRkR5S0Z4ekpnUjFRUDgyaktSaHU5SGVQMktzWWdwQ1B1TVpXb3g0UGpLK3cveStlczVwcmFWaCtpM2g5UWRLN0dIMW1taENyWDdEQWYwUkVsT25zSHNMVzVFWkdHc2JxMVhtVlVqbFFYelFTcVBEeXZYMVBkby9jaWFER3J2VVp3U2xmdmlQVC8yWWs5YVhYK1hpekdJakdVYzkvYUo3QU9YOC8zcGVzRzVQVDJSaDQrcjcwUGg2Qmw5cGo2Zmd3YTVxWXdEbjZqbDlXNVBnRlpsSGQwTEhhSzlkRnUvOHhOVjJOdWlDcjJ4aHF5UWt4d01VbkllQ1Y5bENWa21HZ1RSYktVR3RYdXRBY2N6bGdGVDIxVHFhemxrYXJvTDYvUGlYRHA3LytGZzVSaXNiK2Q2VElLcHhSMVpHKzIvQ0ozc2ZBd01NYkxSdVJBcGU2UzM2MnVKNVNxemU5TXYxYldwekMwRFdPZ0Q0N0NhaFBnNnRCYXBZL0FiZkc0OGpiTHpkYTM4dHJEVWlGNi9ITHM4SENUeWtFa3NUbHc3MGlLeEpaaDltL2M1eTVUMzlMTTltdU9XKzErc2UzMzlZVmljVzhaeFI4OUYzeHNPdG80a251UWh2d1ljZTBDNkNLM1BzM1NNM2Q1c0pTT2RQNWRYY3RnLzJLYmllMUkvazROTjNQaWVRd1paVy9nK2xqbnJrN01HNyt2OHN5dmpxOHZuK2Y3Q3VwZmNLN01OTDNaN1dyYlVWV2oxRk9nTjIrZlNEZlhJTVZYR2pUYUp4ZlZUTzRUUnQza2ZldElVeitXa3AwQ2JneWR2clBDVGpOOEFUbjJ6VFFYSlkrZ1kzaDh1MTAvZk5kOWp4UWVoQjdFZEZhcG9udW04NjQvZVdQRm4ySjRhYkVEUFMrdWZ0YndMMWtraUMzckllbis4ZXg1dGcrZnErNHJlVjZMbnBDaDgwOFQreTJ6QmlndFdFR2JNNHVMKzhwRGFpd3M3QXh4enVVZklOYUZqNkR0YlZLQzkzamJjZzQ0bmhCQkkyc3d5dGUxTElKUjJ3cnhtZTdUTGNnZTlmcTQvRnF3Nk5SbFZYRUR0dXphQzg2YnhlNkc0ODlCOERDc3l3cW4rKzJTQTZINXNzdzgxWkZPdW5pOTEwZ2FkQ1ZZb251eUZubnBCb1p2aUs3cWtyblBlSVEvNXZ2STR5RGpEdWh4cUJzOWRlWGFwQTRPNlRwKyt5bmVQZy9vVGJmbzJzd3crc3BIOWpiM01BN0pkV1lCc1Bld2ZERkw2Kzhibm9ubXFubUhrSG8zN2ExWHpkeUR5ZW1lRjdlZ1piR0NiOTc5YlZWYlIybC84ZnF3eWxxa3duaW5Nc0Yvd3VrVjJvaTlMeU80U0E4dFVvU3l4c2QxVGlIY2JDR3ZMZUZ4NWt2aG16d2NzK2c1RU92SUxMOGFGL1ltUkI3Mm5wajBvSE1pK0crd2RTZmZCV05zdVZ3MXpNcWJ6SVBtTU54NWMzTWVWOU13eCtwc0ZweU45dVVHKzUvVGlQa0pvR1hEbm1RclVKVCt6VFhVTHVPUG1KUmdjWDU3TzdubHRUMG5IMkF2MTFEYlYwMktzN0sxd2NTa3plSnpDMkRabmpickpsVVRHZWRxdUpzaldNbzZNTTI2ZUc5QlRtRUptOExQMFUvTiswR0pnNkh2UDFGNXRBK2w1N2ZRU0RMajZkVUptRytJR3kxVlB6ZGY1M2V1Ri9BbDdERnZlcjU5NVQ5VEhHK2QrWk9QZVp4eURoYUNuTTlXMVU4L1d6ZzMxRStqcG1jWHBKeklmeUdmdDI1YkI3aXErVW5FTnNwRkJDRk5iUXI3MjREZ05XdmZFdVE2czJuOW9MbGszaE14eUxqZm9tRUhEUHJMM1lLd245b0xGc1pTNmYzS3hGMCt1UWZ5d0d6cWp0RE1hOVFWNTFpS1hxWjd0dTBGLzV4anlkUnR0alBZMHNzWDR2WmZIRUc2Y1c5VDJhNUtMQlBUMDFCTUYzNU5XNk16NllWdXg4djRNTUFkZG50bDQzWHZPNldYdXMwdXFQN2w4VHUwOG50Qjk5Y3J4dStYcmR1V05GZGIrSzIzTGNYSXBKOWoyUlhhanU3dVFEMDVuckt6L3hUSVcrNHBOdXBQSENyUU03UnNJanp5YWN6ZlNZZHM0bTN6TXVuK1JuK01xT2o5MmdIUGIxdmkzaW13Ulh6TTdySUNCL2I1WnJtdHNVMXRQZW1oLzlndS85Y2ZtWGVBQWQyU0JvVGY1NjNqOFJaenQ3RDI3N0V0MEhybklsa2Y2Ujh4MWdycXpESmhjMnI3Q0draGlEQlo1bkFpOUo0dk82YXJQME9EbkgwLzJUVi91eHQ2VjlNUWRhN3dtd2F4aFhDZkhqT0dyQkJQSG5IMlJuOFN4MDhISHI5bnlZeTF4QitmMlAzdnd4bkRrbURLeWF5N2pGQjMzYW1VZDF0YlovT2YrMWFzaEhocmVxemtlTkdmcjkybDl2K3BldlI1THFZMlJYbk4ySnVmK25XcVpnd1k3b2psMk9ER0tmZldPK0U5WC9WTEtUcFB2ZXZZZUo5dFFzMFo3WjB6dlA2cThTNnYvZVBZT1Via2ZzYzhhQ1psajJyNG42VTh6SXV2SlpINDlKajJyeU1Jd1pLRW5pZGpQd1hKeFpYNkxXTFdwSGl4RHplVWxyWDZHeHhpV3NVbUxHNlZXWWJQbHNiRzJzY2ZYM3pYTTh5cEtERUkzdFEzZXQ4SWpwSHFzOGIyQjBVOGRVOXU3eVBiSitEWG9LUkQwcGppbk1PbFp4MkdZeENDY2ZUbkwyM3g0akY0ZUNqdkxVQ0FZMDNqMldOdlBJM1VQV3Q0TjBOanhSVnljMDNlMm9hSXhVcmtTRXN2VTFzN29NdjVybWNKaEVpYXNGZW9aQ0xFdmtqckcxLzJWZHprQVRsTnRVOHNjUXoxcEJvLzhzaGhFV25FbVRPYUZEWjdrMTVWeFgzOFB3bjVXeEwzcG1Ta1BjVzRMdXVNcHpReUtHMXZxcDBwdldwTW51dDZGZmprN3A5b3lmUDRTeHN1MzNVVityeUgzQlJQTDhLQWNrTHdOemZ2UXVDUE9OMlcyS2JLT3FVQjdPQWhvdkhMbG1GTzAzNCtlQVRQYm1BWFY3RzkrVFNYclc5akxiallJWGdKNTlTd3B2c3N0Vm9wRW52ODhGNzdLWXcyNkllKzcwYWI0WEI3NkpFY21XU3M1UUhhOWZwS0R3YVo0eGtiZElwOTBzaEVQcmxqa2VtSjV5Rjd1blJYOVc5SkQ1Ti9JUXdYWk42bG5LanNaMmY0bWtrRUZ1cVlldTZHK2tZY0t6c1JlZTFmODIvRUIyUlV4MEZYV0R1MTRPUndFa3d6NTN5emEzOFhhMGJuWTJJWWRnN0NNOGJvOWxiVk5HZWZ2Y1B5OGZOWktEdUhKN2VuUURZVFl6YXBySWRjeTZQUWVYWjlaeG5EbStXOEdxWTVqU2ZwcEVnbDd0NmVSakxkeEtONFJ6WnRsNmpzUHZkK1ovMUNMUzRaYVVNeG5LYXN0dWRjeWRvRGpPRlU1UEVNVnVGTC81RWtZS1hBRVEvNWdtZXJKNC9xWkxlWm5FOUV4Wk8yMzFWamhlREVTWHhlczkyMnhtVDAzeHdYenMwbWIyQ2FjMjRaMXJwTmE1OGVWeEpQYjgvWnVpUDFxZEw0MTdOVW1XZno2aHl4U21aSDBreXpaZXpkQWZ2QVIrY0VFUFlEOVU1amFTQy8wZE1ibDRNYWVFOVNDR3lLOWg5YlFPOVh5a2ZQSDFkeDRYS0g1QlpHV2VRYXp3L2x6YzdNQ2hzaFkzSXJvbkRIU3Z6Q1ZKZFlISVF4dGRIWm5qNnZub0YrTzkyeXZ1R0YvWnhkeVhzZ2J0aS90K1NCZEZHUGlYNnI2SHNzZDhuVWpQY0d5TWVleHpMVmRYNWZqdWt3M3l4RTZJM0FPNTlVejdOQXhWOFYrdXN6NUtIc2c2ZVYxSkVlRjlvanZHVWRHSHNwSlplNksrMXlzM1dpMFdvajJFNXBieTV5dDNCN09TWEVFOS9DNDhndytCcEhLNExNc0VBUTM5RmljWjBibkhaSE5YWDNkRGpTZXE1OG13ZUNQU2EvUW4rZjc5K0NGMDREcU9OK1ZvR0dieXNreCt1bExJSERUV2Z6bUdQem1KUkJtK0hOVFpkRGM2MkYvNXhrc25IRkgzekdZcStjNXlXWGZmWjc3SU9UM0h2SWhqWDVhNXJ4OUNDUW1kYm5Wdm95L0xCSlhRdnBEUlg3a20yM29oK3FaYmhucTJqYlYwNnZSMzlqbTlJc3NKbGhlaXZrSnhiWEY2U2VYWWZlMnREaGJQMldPZkQ2OXA4U2VwSDhEb1FxeHpPbGxicHpHa1N2M1UzZEluN3pXOHN6SXBsQjhtOU9mQU5yanpEWGI5Tkt1cnNXanFLMUFkTHQrcXNXUWkrY1VjOHNWT28rRFgrejVGZjJCWkxCRUw0V2dKNU85UFJKbjgvbmphbVlxRVZwemJLOEVaQjNQc0RPcFBMeUdqUkVQanA3amZ4WmRaTzdWTmhYT1FiYkxWVHVhTHpFT1hXM282emJmcmJ4K2dlekN2Ni9IOGN1ejRpeDJuTWNvcTdGZlR4SXptOU9aQmYwT3gwSUgzV3dOVjhMeFo4WWpPajJmenh4VlZzemRxd1JUcDRmMEJEcmpWV3d2V3ZOeWJ1bDRWemozTGMxV29JZjB1OUp6Y0F5K3o5bW1ram1HQnVWUm9zODIrdngxb3k4MFhmMitZUFM1dm9GUG10NmZ2YkxLWWhpaHMxUFBIRlBqa1Eva1Nmb2ppZWtLbVdmd2dzdndld0J4ZmdmNTZabG5MR3I0RWhEMm1lb1pEWG9DQkpHNmRReWJ5ZGZXanRTeEcvWlo5Mm03VXRjTGRucVNWM0ltN0lFQkdWbnFwL0tvZjdBTi90V1JZT2dOMnZBa0tzN0pMc2JLM2c3aHJvaEpqelhlbGRBWnI3QWd3dkh0VWE0SHFPNmt1SXB6KzFTZmVjWnh0K0F3NW9XaGVDNWk5K29DQzZRalBjdXBuVi9QNzZUNXU5VnpOb1V2VjN4LzFRYUk2amtqa21PYzdlU2hSdlkveFlnNWh2cFdHZjlLRG4xa2Z3aEFncjdMWVhzNEFHRi9ZK3NxQkpLK0pqbnZRZUJKL1IzSmdjTTlpS2JCdWY5SWM0ZjVtYnBTSkR1MmpTTWVXMFA4bkk3cExMNGR0TDVYbTgvU2pzRXI4bG1sVE9iMm9NdnBhODlVWW04TW41QXZZWnMrUTNTS3VBTlN2N2ZBTVNDNHN3MFBhcWE2dG93Q1libXlRM0huNHR4c0pSYW9JNW5XSk1jNFFyZUhZM0JKN3BzUkgxMDhXSVlTQXdreVRpWCtaNCtWUFpKamd4R25yMkpuZjJ3Ykw5K2NaUHYycjdjVUxuY05zTXRBV0RnWWFxVnRBUGU0UXR2SURVV2szaUkzRXc2MnFTU09xV0oxaTB3MFcrcXYzYXgvOWptZjJFTUJMcWxaNTJiSVROU1RHNllFQWNkQ2hRWElCQzFTSUF4eWxXT3RwK3c5VTBCSEI2aVlSS2xqOUQycWRwRTV2dmRNWlUyUDZTOFdObkVVRmhqRXBYVlpHcm9aMjlBTkZYd3ZwRDRuUTJHSFRKUEpVT2hoZDMxNHdDa3ZpL005dXJYUU1VTlV4L2pzM25NK0JzVjlGZWh5ZmRZTlZlaWV0aXVqVjVxYVpENzUwNlNuTXBhcHNVMWorZE9leWFGNUZuZU9HU08zTko4dnBKb0Q4aHY5WUVzaVkyT3pCQjFCNHNGWmVCbm82WWZ6ZTA1Q3VEZG4yNlkwVjJWZFdBcDBSbXRpeDdicG5mTGZlS0dlV1JGK240czV0eVY5aDQ1TDg2UFhmYXhBTDRUUTYwMlJ1dks5c2Q0MG5nTWVoL2hoYzNEN25kdWVsY2xCMi8wTHVKbFJ3TTFPazlKbFJQL09RN1RJeEVCL0g2cW10MGROYnd1YjNpejVMVDNLNzlrZnlNMjFUQTJaY0lldTYyZVp3c0Z0azF0T2c2NTAzQytwaWRnd2Q1RnR6bll5Z1ZmdDVMR0hZWnpvZlNsVWRDZVBoZnl6alcwY29TZnBiWHNwcU14L3cxaml2ZFcwVHpnUGVzUERDa2p3aFA3dmNkaUYzY21TaXRRNWc5d21zb2ZSWnhvNkF0djNGTWREYjR4YzlRU0hGSjJUZjdvbVZ5RFVHWS9yWjA1UDJBTUpydEZSOEw0NW9udDlmbnU5NUVCcDIyTUh3R2wvaW54WFRlMDJlU1N1ZExQSlI4K3FGTG02cjlWN0liTnFucStaWDNYcDIyUUVlaUYya1crdWpXM2FiVEpMNTEzM3prMlJsak53aDh3QzIxUkVZajdCVHVmaGxYV2k3OUFreTFSbVcrVlQzWU9lc25FTW5rSm8rTGNYTkJmdGVwZUVUOHkvNVZubDl3c1N4c2gxOGNRbzRaZXQrMlZjbm4vZHpDZ25EdjYxSTZWZXUxOHlKNFFOVlVnRU0xckc2akFldEt6YXFjVVRjNlZ1VHMveUpubk5CWC9DOVJOamJXOFlZZ0tHMStKVmwza1dOMVI4SytOOXo5UzJvS2ZFeTVERVJTYmg3cEg2cGxXL2VRNjQ0eFdmdVpMdkxjZmRFcHZSVXVyUFpCNnliMGtjcHVGd0xlcDZUcE9vMjBGYmljR3V3VmhIZG5QbVpvZVZ4UjFqaTB1Mm9LZWZiSU5XT1NIRm5oM1FQVGFPcWRKWUdJL0d2Wk1sRmpyR01YWTUzWGRENUMveUowOFNVenlXb1JDaFE4N2pSSjdjMjBmR1EzenJvR3hUVU5WMVJtdTBDSFhmSHBGYWh1OG1jLzBncWNhdzlaYTZrckVTV0FhNnQ4NDRVajl6elBoc1EzMnQxWndzd3Y3T1h1VHhTcmM5RG9jM0VwSmZ0alFXRHMyMUoxaFdzZStGWTVzNGZvMzltRUpwRGJxTUU4bFRYUjV2amljK2VZYnloMjJvVENsbmVmN3dzbTZNS282R21BeVRUQzdqU3BrVml1dEpLTEtlNU8vZEVINGg5Uk9QeGVGUXkxZU8xSjJIREM1VDZieVh6djI4enZGaTVKTkc2Q0FuTWFTR2c2eWNvNHp2NWtSd3F1OUtZdUJndkJkc1BJaXhFVVJxQlhKTVZpVXZVZG5QV0VaTHJBN09WK2RHNDdnbTB5UVdnNjhoMVlTV0tmaFdDSGZZLzVZSUhrV1dlR2diMmlrMzl2Nk05WnJsdVk1RGF4MVdXWjFwbk0xVnI3RitJa0N5N0JoOHRPanBvUjNDUnptZ3NabVAyeWRQdVI3RSszcjJKOGhaVHcrY1VGL244Y3JKWExpSXRjNE1kWTN4WnhSSGM3Rm5aNVhQNjNIV0RZaW1kK1NXMFNGYy9QVUJwN0FuNlltTDYySDFXdjF2SlJ1ZHVobU9oSlZJYnFnZzdleTczQ0o5dlVCYWZJQjJubldRUUxPc1F1dWdsYkU1U2FKSWw2WmtiUTQ2bnNTVjMxUk8xaHZ1ay9pM25XQ01iYkFISUlsTUY2c0ZhWU5GcUljMHdsZFlMVjAwREhwK2ZTMmJkMlIxem9lUnlscGhESzJlVnF6UnRXclZPdXFxdUdmM0hkUzJiNjdVMFAvVDkwTkxGcWZRTGpkT3kzZUgyZjVzZC96SHcxOU5lL0xLMkc2Rk1LNkhxVWcybzhGeXlFTkhyV0VpcnI5MzhYNCs4MUphclpVanRNem1jTUdmLzZ6eWV5THYrUm9RV2V6aWN2NnRMdkY4c0VaZXBTeXBXOXRRMzNJRUFVR0NWU29YSlhpU2tVeUZQTmF6VGQ1UDJ4em40WkhiYzZ0emVFK3gyQkprUUNhY0hLbmZRMmQ0RlpXVzM2OVpsalh2UXl4Q0VWdEF3OXhxNjJEQi94UE9rbyt5MERCYXM5RXl2TWpDK3h2SFVCbDVxSkFzZWtDdk0vTHExeXFxUk1aMnlITUZSZERvSmRmUlZSajVWa05pU1I1bTVRQlJqYnNGdlgrVmdTQ1duMGFWMzltK1l4eG9WUzZmMmFhd2M1RGxuaUVQbzgvWjg4R3hncmc3NFFxdWMrUlpVNGFSeUJwR0hvRlEzWG1HVm1iWXgvWmFEZ1piVzRKcmJ6Z0lDSEpicGg3QkJXSSt5T2VReWs5QXo5Y2dSNGJJd1lVZGUwSjdrNklXSzJNcmtQYVpiWGh3T1NLTUIvSlFXUnJzNDk2Y2IvY1RObG5PUk9hUGwrRHhqOW40Q0w1bHRsZWl4Mlo5T2JpRndpdlNlTGhLVFI0cURRd2VRb0s4S3VJZGxzaExXUnF0S3MvNlRSNnIwTVBWWTlYZkM3N2JVM3RJQithWmNZb0VDbXFaM1hwVjBCYk5wMjM2S2tsSkRBS3pNdmJuc2JoN2Z2MzZaWko5RFc3SVczemYrL20rRnk2b3pyVDNic2lzeW50T3YweXl2cjVnOVBsczVIOWJzTE12NnV2c05BMUl4ZkIxbWNKc0s3aGEvbVhOMExURElDQlJKSEsrb1AwMm1iTlZ1ZWtyUTMvMnltamZYemVpcXVucWJMWlF4ZWU1akhUdTFoMHJlTi9JQVlQVHRaNmhaOS9tY2xOMWJZa0dIVDdHejFpMyt3Vkx6R1RPSGp4RDJUbkdOQUU5SmJZNW1MYmNCODFuMnoxSzlPY3JFK0E5ZmJhSHNKMW5ZSVJ1NVI1eU1qRlk2STJWMk9wTnNmM2xycGt2TDY4RGZqcVV5ejJmVjVJUHRUZmIzSnloR1dyUml0am1lQVVFZGIya2pJbHVxYkxaRURhZlFSK3pweEN1cGZ3ek9yZGFpTWMzMTAvZjVualBiaDFPRHl4RFdlT3FWREtXV0I3NmZ3QU9wdkpRM3NrbEFpSitubmRFTVF3MWpQU205bmV1ZzdmZVdEdkl3ZUJ4K3JRNnlFT2xRSUhMd1lDZlBtME8rZjJhS3drTEZvT3FYc2RzUXpoYU1WVE9ycUZzUHkxNnk4SW9IakVHb1k1UklMbThrdm1TQzltV0k4eVZoZEhVRkEwVk43MTNxdzlEZU1qK3RZeThlQnRFU2ZkWVFHbmYxUGkreWpObDcwcDZacG5hM2czUStRTHhHWXJUTTZGMlFPdVhWMUQvVS8yaFNrb002d3VpTy9Uc25xalBoVjJERVRNaUM4YXpXNzdVeGpHUnJZSGVjWE03alZhcGFFQm4rQzFidG9hd2E0L0lGNm5Jdno3ZVVKRXZaQStaMkc2Q2JuUm5oUERTbjkyVXlMSS9POHArMXpzUUcvY2l3dm5ETVkxeUg2NCtLbm9JSEhlVHhoOFFOa1NtdTlQVER4aTRhOENrQk83U0k3d2d2c0txNFp4eXNNbXNhQUsyRXNUQ3NKYW9lM0xEZmpvUCs4RU45eVN3RFBYTnc4WEdEUzVLeDZSaVNYd2tuQ3pPaC9aWTN4VWc3Zko5OG1lbExvZGNTbzBGbDZEb2dZMk9oZkVtdUNTSEVrNmVxUjVzOG40a1MyOEt6TEo2WEllS2IzRUo2dzc1Y2h3RnlSa21qV0hkU0lFZ1ZQbEZDZXlXUUU4SkhBTVhYZndCT0dWUmhBRUxBR2NKNmlVaWlKK3p0ME43NmhoczdEMVZTUm9FNXVMM3RMRFFsZlQxU3dNaGdDZUptU2NTOU1ieWRidDZEWFhPTnVWekVpWFdrL3EwZ1BzeWFhVkwvVGZiZUN6QXVHZEZqWjJKcFM0SUI2NlRjTFFYL2tzaTJ1cXBZMnA4UStIcUFYQ2FZSWQyREVMSUxBbEpCeTRZcVpoMWtadmx4YzJrbU1zeU5jWXlrT3pNTUUwbUpubVQrTDNkWE1oZkZpS05OQllYRXJMcTJwSDBqV2NjMGZzcU5zZnYzVkRmYUdNOVErcFZNMzFvOVhRYzdubHBJdThnaFhRTXdFaWJmclJjSkJDTnZRSFF2VVY3RjZ1aVdmTjlpc0pDc1FURXRqM3pPamxkODM4M2l3alBraTVkaXZ1clpsc1RJVVFGYUZ6Ukt4ZnZUUURNVkQ5Y2hoR0tZciswbWRSZ1FJZ3pjYWkxVXRDRjNNaWVnUDdmNkhLZnVRdDF3cmY1WVNVSC9Yek0rNXFiTk4ra3RsU0dNOCtLemxPdmxaQ3BRcEkwNm85TWhoZGVGNHRXOGlicXlrdHUyRSt1eXdFQlFCZmhvaXN5Y0lzUXFvVnNxbEo4Y20wZWRSRkVWdEJHbE5SQ3JNUjF1TDZWU09PTTJLQWFoamd2cG03YnU3KzFFVmROOG9LNzF6cXhoTVdKL1d2ejFFb2djWlBzNVN5TkVsVkNudGs1UVl2Vk1oOHRlcjBkcUg2aDM5VTI4cVlPQkRDWEpDUDUrWHRKZkpIYlFsM1d4cFBZdzZTUkZFVzR1aGFOWktJM25sVWpEcmxCUU5OMnYrdUVLT2RuWmlXOGRKUEE1WUlZWlczTmI1Q0t6REdZS1FjUDBZSVkvUjB5M0VJc2NrNk1rYS81b0pIc0NydFRiZy9Kc1diUSt6MWhrcERYRm5tU0tyWXlQU055TzdESmxxUm81WmRxb1ZhcmZJNjFCTW5tT1hISFZSS2I2L0xVUWxwenVFNmNFZ2kvVmNkZFQ5bVhaOXFQRUR0Vy9ZZ3FBZXh0OHBvUklhb083ZGhtV045OTJsYm1yd1lXNmQ4azFla1Vwc2tKOEgvYzMycWlRSytHNkJ5cGYvS0dPTVMzdlVKYi9sVWU2eGtRQmQrTlZQZzg1MHRiYnQ3b2Z5Rzdyd2Q2Q3ZLOW9oYmdwSkxUeDc4N1hkVFJGMnNvY01WN3lKUDZ6eTdYVDF2bXEvNGJrcFlxL1pWeFc1RmE4ZnQxcGZnMEgwZEJtVC9qanI3YlUxKzZGNkYxZWlZRHhtcXRtQjM1WHFCV01JbUwwRWg2czZKSEZQeDVpZkR1VHU3U1VFQmJDWE9WejV5ZC9WN0RNbFFuVzhaRm5EV1NHVXltZDBIY1NKN3BobUpxYzRzaTFEL2gwRDdvNDFDdlpSd0NlU2lmdFJ1UWtVMmJmNzkzeTRMT2ZRNUxrQnZJNUNiem5CaVBGTGcyazJPaE05bGZMRTBCcmVmTURmWFFNVmNYZWdXZitaeWUyczBFZkFYNEVEM3JFbzV6S01uM3VHcmhhNXMvMmtaaTBOWmlJTnhHUWJKOUM2SlZCNlRMR1I5TmczbzVNMGxiSXNoTkdPdzd1RzR5d0NIMTRVUFBWT2VlY1JzL0NpUTk4OGJUSDFVcGJSdzRsZmU5ellORHR2UWcxVUtJdGt5cWNUb2pENVVFY0h5TTVnbXJUMDdjMmFiQ3VCblBZek1acTJNdGN3em1qQmRhTGpuMHo0NlpIK2RRd25PM3NVeDFhNFY5M3cxbkh6Wi9OR29kdWFFWVdnYnZtNXptdTV3ZkFFN00wUGprOVNpbzhqQVJjejQra1lqMGdZajZrQ2Mxb1JrL1JxcFBycy85M3BiRWt5TXBlOHRVTnZTM1FjSC9jbFlicTk2MVpZb1NVUWZDZjZGdmQ3RnpUNTNEZlZrVklCMHJjMG41UXZQK0ZGSGU3NkZ3cCthWXo5OVU0V1J6M3VQZ0w4VnNWeUxTMWRxR05sZU5vRmNXNUJncDNPbVB5RWpNdUNPTFRHOFgzb1ZZcVkzL281QXA5YkVzcm1XalBnQ3BVc3BaRmN2ZmpMNGhpQlk1RXlUUWsxZEEwbjFiMGpOWkl0d05HUGsxeEoxeWNIanlyT2g1NzNHUHRZekRaUFVSNktKRjUrelJQWWpHRnA3WUs0VmwrZkgvbDZPbTZsbWR2N1dXcERMWEg1dXR5cEZVQ2VheURqMVN4NVgzQ0NCMUVyWG5VMFFIWFM4NUlmMUxaa2wxL2IvTlo5c3kzS2kvTGtiaWt6WS82N3REK2IyUi9pd1FTSWJPdUNGY3U1bThlbmthUEU2SGc2RGdhU2FvZ2VNSEl3UXF1cjRaRFVaK2szTVl5dzIvd1NpQm9KZy9qTVJCdG9POFVzWUVPZENJbXJoNXZ2M2dnZlo4WHZSU3UwN2NnVkhsWmMwcXBPRXZQdGcrV05rMEdEcHRoRGRWWVVBYkZZMWpKV2Q1VTU3WnlvbzJLMC95WXplajl4eGkyS2Z2am9YZGtwS0w0WlQ3SEgrZUlLTzVwaWpNS1ZMcUc4Q3Bwd2xXMm16czlsVGMyR1lTc2h0WjBoOWQ2ZWc3Qm4rU0pkMjN1QldPMlFBRG5yRGhHRHgyVVo1bnpCVG4vdXluc3YwZnJtd3BxMEVuR04wdENGWVZjcFhEc1BMbVpZSDh0RHE4bExEVTVwaCtwUUhjczZURkZoNDdKajdDaHFOOGRrMjl3UXlGbWVZd280RHNXN25XL09meU54OEx5VUwvKzc1OUMvOXFCVnZEZEI1OWoyQXgwN3dHNEFjVWNCbHczWnhWKzJXOHNCaVZtOWpOZU5reXB6V1d3WHpqV3NieDRFaWo0NFE5WXlDazk4K0RQOC9TY1E5d2dvVUlSVm56Z1N4LzBRZGpZV3U5anRCSjZaUzFLbkk3MW13b0I4OXo1SDNyU2JWYklNRmVMMWFUaXVMSTJmYmtDTmVUaGFDbjFNWm9oMklNaG9PQVlGMXI4K1FEd3NqT3k1S1BjZFd5V0huUEN0Yi9KU085TEp2VzZKdEJXY2J1Wm5QSzhiSVFSdzV3SWd4dmZycUJRc3pPaCtZTUxpbTdLOENiSjJjMXZZMkJyWGMxRktCMWhyMHNBOGhYY2JDcjcwT0JkY1BqekRLVmt6M2ZwRFJnSFRnR1RxREUzbmlEckowWUorOGt5Q3liallCNm5WTFc1NmFHdUhNbDM2OEVwRXY1YU1jSkVoQkwyTS9BN01iQmdOa1ErUlQwdEp6Skt6Y0F0clp4VENhUnVwMzB5bldlbUNYWUJUTU1EMml3bVNaSmdhRm5OcWQvODBJOTh6QkQ0bUtsRUJCT0hTQ1ZqMi9PNDkvaktFZStiK3VKenF3MVVsZVJaeVR2dGdUOVNaaFgyNWNlWWpNdVV1Q3NyS0tNY3h3NlV2YUdGbHZ6VnNzMlowOE0yblFUTVBTTlk0emlEbXhsTGRZc2FVMmNzMUY4Qko0TjU2bHArOW9DZzdTNGNtYmRMZ2twWXRZdFpTSFB0NE5zOFgxRy9pMTJqaDlrMzJpdWRHOC9OMnh6VkpYcGFrVitqYjMwS2w3NHpnaDByZTZsZlp6VkdvMGdaL1J0b1g4NzYzU3JRSXNUV1planRRL2o4aG0wSzFRR3VPUE9ObVVDN01xalF3SHIyeEliZzBDK3drNmMxN0MwelRYZHU0dWJ6bEkxUVZjVnFGc3M4aCtrOHlwR2FibVgxL0tvNkw4Y2c5REZMTDJWdVM3b3RkeE1lRnBzTUsxWHZiby83MmdzaVp2U21SRjZ0cUZzQWRkL2M3UEgxY3pnK2R6cDhpVGY5NFlDZXQ3ZTYwMXpwd3Y5aDJ1ZXZGRGNrZTdBMm40WU5LM1Y0NCt5eXRUSDN4VkRiWlpyL3Bjd0pVaDVGRmhPTEVOTEhPUHh4eU9WMVhmb0dLbDhoeE9Eb3lodTJOOEJTYy9jVTRVWkpaTnh2VThlOVp3WUpPbzVNYXBuUGJONXZ1eGtHRmZ0c0p5cHVHVS8xanJuMU1lUGEwSXhxTGVNNHNoSmpUbGpqTUVHdEhzcjA5eEJoeXVla1M2eEhwWS9NaE5VbVMrMjF2M2tXakNrWWsrVjQ0eHc3VWRqY3JrcGsvV1BjaVlyYS9yUGNDWnZNbno4Z3hrOHp2TWgxelZkbGNYakZsOVc1ZHF1bkQ2MTN5QUx1aXRyUjUwaDRCMWtnV2sxdjlkY0VhLzlCU1I4SlVGa0t4c0Ewdmc1aVcwT0dlektETkN6ZlNEQkRRN1poVjV4RXVmOWg3eUMvN2hEaFg1VkZ0cTRsNm9FbE9WN05mYlorV3RPNnJyOC9sVTV4UTltVHpsamh4bmM4SWlaWklLdE9YVVBKTnhuL29UN1c4elBpWktSVlMweXNxUS9lcEtlNG5XSnBpdTdwL2dnbXFWL201N0pXQndOQVJFSm1ROURNYkl4M0o3SUI4NVgwOU90SmhNVmZ1OFNNc3pRbmg3K3RKNGV5TG5xMjVtRkpsejVYTFFHSUt0Yk15L0JJTUQ5OHVieTM1a3pyOHBHWXBzK1l4czhXZCsvU2Q0blJrMmVQc0JTUFdPU3VsRnBoOWNpbUs0d1g5b1F5VGhtQ2NFZWgyTThZcVlPRjZkNDhqRXZQamFQZmg5bW83WitWWjdIUDVrVkMzbHY1Yk9ybkpUdFZhdnZJVFd1dmwvYWtTMm9lVnhaSDgwTjR6WFpBNzBQUFd2dTR0dXJ5MzVsdkg4ZEYrVXRqcjByTXZaM25FMS9RZXI0QTlubnJ0aVFCY0Y1dzM0alVaMmNsZXRzRFR4T0R4eXB2M2Z1czZNK2laYnZaWlc2WWJOU3ZjYTZ1RWU3L25ld05QMlRtUDlxWS9tN3ptMGRaL0hxa1ZvN2hEc3dudUx6bTBZSkMvZzlqamdTKzdid2I0b3lraDVPdytONXVMVFBxbXRHSWZpRE8zUzk2VUVyOVBlQTJ6MTNpWjZkbjBtZC9McjZ1V1JZeGpHMmNha0VIK201RG1FdTN2VWUzWGl6OTJ0eERzeTZ6ODFOYkdDbGJKL0FiclM5bTVlelN1TEJIZkp2bnFGQU4rUWhpWnNnZS96cXZpR1JxcXJkbjVmMDVmTjAySllsNExnZjZZQlJuNmF0ZmFzcXYvdW82R2QxekFHSk5oNmhaZUNJTnZGZC9rSzRoeHdWOGh2SVR4czBGeDhjdGF2NmRKMXhkclU1KzdISTNmLzkrV0h2d0hTNWUvajl2eCtjT0VEL1cwWU9nRXZ2NGZma0xWMysvTEE4Sm0vTzRHMjFlL2o5Ly91LzlNOVJ0Q2Qva1N6bW5DVHQ4bCs4TFdNWXVNN3U0WGNXL2JIYnBtOHVlUUlNd2lEQi93cVg0Zll0ZS9qOW9jY3cwK0RoMytqQ1A5TGxqbnpyeHVuRDd3ODhFejc4WEY3NTVSRmQrTytmSDNiSjlzMVpMZkdGME5udFZCSjdmUGo1WVJlYzBMOVlpVnhJdUVMb2RVRll1YzcxbDE0SzhWLy8vdm5CM1lheGs1Q3Z6bDdYMys2U0FReWMzWkorRUlUNDBlaFMvTTl2S1lUenBmdTJUUElMU01VY250QW8yaVpPRW13ajlDZDZVSDI0eFV4L2QrQnUrZk5EQW5ma1ZuUmN3VzZYTHQvSXRXVkJURzJONkMraEE1WVFQK1RmUHo5RVcyODVYOEtsbTJ6ZnlITzM4VExhK2NIM3BQaEJEcWJFdzRSUUxjb0ZpaXVjT0poamdxWlJ6czlVU01RZEFsTEtBbmRiRmxpKzk2V2pNTERjVnl3Ti8vNzVJWWN0NFd2ZmxrNVNDR0s0OUFJSHY2SHJMbmU3NmRaREU2OHRIYzk0QzVMbFMrUXVIeTRXcFg2TFhLSVlDWTlyRnk5ZE9zdnhkcGVnbGY0RG9pZkV6bTUzMkw1NStmcjk5OE5taWNhWmYvN3djeDRpUjdkSjN5RDlWL3dXN0oxa09SeVFoNzh0VjhFdWVjdEtNZmo1SVUrSjB5MktodjhTd2F4WUtOZEpITGhkVlVkZkxPZkZrdEhmWEYyenFQejF3OGxaRmgwekh1NWRUdW51dGR3RnEwaU84SnQ2WVJBTlliQ004bzJGUDlHMmtLNlRrM3JCTW5MUC9ocnN5Ry9LMmNGL3loNmQzeTFjRHBFdXlQWEFOczQzTm4zTGdldHUwK0taaHlYSTc0ZVhxOGhxTkczQ2o5c0kzUDB6bDJ3aDJ0RkUxNkFIbGpLR3RGMkljeS80ZkpjM2hPS0g5ZVgxZGlXSHBOUnhrdlgvY0xsK09qRXhEVXRpemZtOUc3cDdlNno0ZGpSTHBrL3V2dmhkSnUrd1h4SGgzb25CU3pBSUFFZDZPTWpCQWRrTGdXVm9Hd2ZiV3J3UFJDSERXZkpJaTlINStoSUlvWVdSQXVSYWQweXc0d1NaSjMrUnh6dHFjeWkwanpqK0xQREc4SUQvUFZST3VGNHFkSU1KK3Iwa01zaTNCd0grYnZrc0p2N0VqSVdKdmoxTVhxRm5jS05rdVJrbHhucVF2TXo1N3k5QmZ6RFJtVCtlWDc5dTVJalowWGhuME56WDhlTFp2aHNwL25JdTc5RDRDRHF2Zlh6ZnpmTCttSUZ6dlYwdE00VlptZ0xFOHg4aG14YW1kb2J2ZDdCTWpiRk5KY1hmd2NjdDdnMDZudjc2RW56ZEcremovbHVtRG1TUmVadWN2c2Jmc2xud25jd2hucXNjOVlac3llcmF1RDBOMSsvSndRSFpCcjZIa1hTUCtEc3o4REg3b0h2NmltUUFtT3V2NjlsUThKNnp6YS9LVU9sUGN1b0FZcnY0M3ZENld0Z0d6d0wwdWJnTDZQTktSQ0preS92VmFFR3V6Ri81Zm1VSnY1NzM2KzcwT3lSYnFjdjVzUjNOTHViR0N2dklGL1ZCVUgzWHMvNlk1MnNXaXBrYmlqeCt2eEFpbTdYaG1qN3hEWWRLdnpLV0ZIQWFYSlM5WnkvR1U5bEg2RGtiRy9kNzZLZVdjWnk1SkdPTCt6KzB5MUh0ZVF6dUJSN21wZVB2a3VVOWlYL05hckpzbXo3eXhRUnM2NzluZnBySFc2MGhxZWlCcTdxR3J0bjF1YUk5UEhkbGJnUGIrL1g1UEZSTGw1VVNabmZ4ZnNvZXphdGxQRmJrak14TGhjbjRZbTBkZzJkc3c0TnVnT2M3Y1F3K0JxYWVvSHRPeDh5dVZzcDlpWlR1SnJ0azdHMnNsL2Zjb3hwVGFwZlQ2SHpjK3FNM1Z2d1o4VWsrU25mVzdvMzcvUC9vbml6SzFIUGFHcUd5L3pIYzhUOWIvaTZocFBmSVRzRndmZmxlSGVhU3lyQXRhVEdPZDRiaWJuRnVJMUFxdmNrNXRVMTBZV3Y4ZGtrN281d2NNNGIzbmNVOG1BNFpmZ0taTjROSlZJM1ZacVp4ZGtaVzFzR3EwR3BjMDMxbmRCSzF2eHZXdHNoVlhaUHRzN1dBeTdHV1dRdFNqM2V4aHFhU1dlWUduOTBPam50TjIrMkhpRzI1dDU1NndRK2ZMY1c3NW51emNpNVVVWEgvNGVkQ0xVWjBsMTJNN1dCa0Erdk10dmozblBXZUliS1hpYTE4WmhQbnRsOERhdmZpMlFIZytqdmJFTk9HMytjSXdDdXlkWEgrMWZ1UDNUZlgvNm43cEJZL3JldStwam1RcTNKL3I3Njk0cmRSRzdGQTVkOGhLNUVDWGVrWVc1ellzSFl3OVNROVFqN09CTmRGdzlReFdPSnZQQW1mOWt2aFcrWE0rSCs3cmp4WkhQcit3L2ZUR2tnUWdraFQ3RTQrSVBXL09UMlljY2NZSSthdm5Nbm50alJHMG0vVW5ZUHhtaC8rTHFlTFhPSEhQNE84QThFbWRkZkJCSDlCS0FIbjNlZlpNdlVObXFzbW0vR0t2bWR0dEthaENtZW0ra1RXOTdxL1h0S0Q1WG5yYWl3bnB5TDduMmt2ZExVZno5YTVTcnQyejl5bklPd3pKRGZLWDlFN1dPOWRQeWZhZGVHMWM2dEdwMzQyaDQzbllQVWN1aVBXMk0xSElIU0RuZVc5N0lxajFlYit6Tys0OVI3dmxMOU9aM0hGZHJ4alQ1SzFlYlBOemJYZjFKOHpydjR0WE4yak9lM3MzNzdldFJZQWQ2eDdTWlhmYVg0YTVMN0dyL2IzejBOUmUzR1ByNS9UaXZ3NXNjeXJkazRsdHZ6M3l4Q3RTcjdIMXNWVjAzZllwcVFDK2g4YVU4bXhyM2ZJVHI2UDRKZTdmZGtUenVWNHoyd3llVjE0aTRYSW51VkR6dmEzcVo3dTNOKzVQbDRqUDlKbENCUEIxZHhLcUtlZXdRUVljd2l4NzJxNnlKWmY5TEV0aE40RDk0NFh2UXpaY0srR21DN25pbmRPbVZuN2UzeFZmMFJBNmdlV2NiZ21RODk0NzBUTTg4UFBEOThEaUJPZVJjV1crK2FWVmRkbCtmWEpXVWJKV3hyK0Vtei9uK3ZFRGdoZ2tBUVgxVnlOcUg1SlBEaDFoSHNiQ3B4MWU5b2U2R1ZGamlicG9XUHdSRUpYRjJpcWMvSmNpb2FxSWVFU205TlQybHdoOEF5NHc3V1QrTmsxWk50aHNwWlBrL1dnaXRLcWRpNlB6MnZNenpnOXFnaXRDS081bjdhcmE5Y1hDTGh5M0Q3eVpuRWZ0aXBKN2JoRXFsT05WNkNZcTUzVjZYYzd4MVNaZVZHRlVIWUpYeTR3K29xZXVzTE9NeFVmUEcxWDU1M0U2WDFPU0lvOTQraTc2L28xUzB6NGl6d1RUQ2hiSUtuUjc3d2NFUmVWdmFUT05Fd01JZzI2R3hXVGJKZDEySU5FbHVJVDRQaWNLQjJqd3IweGFSZ0FlamF5bXRHdUthUy9hQTR3VnZZZVBxbjRkZG5BUTJBbzRXMittd3VVbXhPcGV3QnpvbnFlSXVTbktTWmlIMjh1NzMvMk9kWVVyOXRWb2NVbzRmcGtMdUNNZVVGSUg2bklnbVl4S2hGWDVoMTN0cUU5T2JpQlRDRjdGOCtiRTdUNURua0lwYldFZC9JWGVVeFB3c1BOWndhZXdXL1FQV2FjNzd1UlZxQnpTMUpqaWc0VWhSaUVQTFFINzU4N2krdW5iazlQMERNdTdqOUMrMUZsZ2FGbjd1SGlHVmdlYkU2dnNUL2llditDQjRVaXhTbmFvQ1M0RjNBbWQ2WUxpcjVXWHkzT2g4QVkxYXFWYkVrL1dUMGxkc2NhM2VlSDVDekNYdHREdUJxUU11NVJMZ1FHY3c1Si9WQ1dSZ1JKRzg0U0Y2M2hlRk90OVU5bEVTTnFLNUZwb1k3TWsxamZNUWh5ejgyRVBRZ1htTVNNN0h0U2MwMzIrU1k5RytPSVZJd2dDMGp3NVZHdDNucGxTMzMwTE55UXlqTHNFR3Q1Z3U2dFpFOGZxMVo0elVNOWJ4aHdobXk5T0FGdnp5bjVENjlMZmgvUzZ5d0d1Q2NySGh1WHk2TnR6SXExeGZNODFyYU9PVjI1b1g1QUhqdWFFNHJTWFFIT0lod0w5RFNiTkRWVkVmUGVadE9WeS9sN3p6aHV5Sm1BUHB1aCs2NEI1NldPR1VPYk5zRUNobmpDL1pQSjJBZ0NzemRiNFVpOHFhU1djYUJOWHhZN1RNTFMxRUJCWXYzbFhNaHNBMXVYSzgvZ005dFE5emJIeDh0UTM4ampuRGZrc1lsZ1d5V2tlREMxdzY4NWVmYnBKZmk2dHpuSVZORE5hOEN4aVlmT3hQRm1qNXY4akpYWWluUUc5SlRUaE5PZ0YrcTdTVStON1l6MTNWRGRJc3ZDNm1tc0d5NzJtQlRHSUhNQklxMGsyS3R3WDdpSGkwWUJMZm9nZjI5eWZsL0lnS1JCbDFNenh4UVlXaFh3ZGRMVWNHT0VmMCs0UmViRk0vTDVyc2tCdHF6SUdzMDFYVjFVcTNkenVTa3NIZlFkL3A1VUhqZko2SUwyVVhRekliSE1EVnJ2MERibEhERWZ1bUUvb2MrRFJkWjhTTGxWOHNqaFdHV3RrSTJSem5CRC9lZ1orb25vajYrTno1eHhKTG9pU3dvcytvY2JzOFpyNThZanVqNnhqZU1UNWpScmt2Y1J1M2ZEQlI0N09HMVhGQ0gwWlpMMUk4ZWNsYllXcCs2QndiSzRpZGU4VDNVVEREeWtINkxwM3BaMHpzYms4ekNhR0dKbWNYN3NTZnJhRyt1WlBlL1RSaEw5RkZmSUVBNlZGQml6TlQ0UHpXbUMwZS9qNllWczUrZGxiaG1mNmJZem02NzV0L21hbnYwMlAzKzZ5RjVOenkrb2JVSDZvUk5kYVZGVXVrM3ZpejZ6QThFSFFac2VwWTBBcWw1VFkrTWRvZlVzYm1zS2RhRmpSd29MUXEzSmZzRDdocHhWNVdlVUo0YktLZVhqeUlTRFkvQ25TY3N6cjY5VDNsVHM2RHNHODZXbFFjM0dOdFcxRzhJRGxvODFyb0wxSFlPZDI2YktndkdzTWxZRnVqMTk1dzN4SEJPMlprazg0ZjdTT0xwTUdzTFpab3VPN3pUdmRDNU5KUU05dVdYTWJmT3RaMjVJKytWTGV1S09OUjZ6VkJCWnljZDQ4Z3gxYlJ2NnBtMy8zak8zQlJ1QnFhT3o1Nzd4aXNYdnF2SkEraDdUTTlXZVgzRE41ZTlSODZNbTF4cVZ0ZGloRGMyMGpwNEJNOXRvZlkrazhxN1BWNThsMFdoejQ1bExJblU0U3RYYXBPaFNGK0QzTnNRQVZ6aWorY0pWNmJqWCtoZkx3SHNtbGNlYTczQ0xGZWg1S2Q2dkVqeFU1aklyZUNadjdLZHpQK0ZzL0hzUVV2OG9tcmJ0SzVKWnZDYmpGL0pidVc5UTlteDNNN1JITmQ4eGppZmM0endnZHFpRm0zV3FUT1g5MXA2cFpPaDh1eWFIMkVkRGU1ZXo4ak5UV0l3MnlHZWlHZmRGKzc0WTE2SklWK1VkNndaUnl5eURQOUVvM2NKQmZzS3Rwbm9kYmRYNm1oeDl0NmN0M0ZCTVhZNUVLSFVKSmtnKzNLeW1xeGdITjdLaU9vSGphUVR4RWNtVER5S1YrcjM2UnBic0RIQU1hWUk1em4wMFFwS01iQUZIMHJQSmpYZVJoOEtDVk9hclc5RFRkemJoZWVzNWtwN1NNYUF6QXJyaGtjZDJrbFNYQVFmWnJaeSttUVRJcnJEeU15TE9mUWVINC9jZTk3akQ5ekllVjU2cEVqc002eEl0QnNaaTVTRmJtZXByWk4vbkRRNWxTZDFhQmg4aFd4N2JjVWd2bWdLRDkrWDg4Zm42Zk50N04yUjk3Mm1MRzRyYWN4YlA2L1YxdW1HVERzOXREUFZrR2Q2ZkpDOHNkSHVxYjNPTDNJYmRlZ2FMN0liTU5zUU5tWU55RE5qR3g4Z2Z6TWFDbm9uMjVzN05rSDNTWi9OenV5WkR3WTA1SEE1V090bC8ySTYxMEo0Mkhtbnp0RTF4N3R5U01XQ0lqNitTbnRvOUhJTTVUZGN1OXpLNC9wdk9aeHU2UDBleTI3YWhqVzJETDVESWY4NjY5QVBhSjMyamNYcHE1OHc5YUYxTVhBR05tWWJJM2hta2xRcFF0RStxMXhQV2w2Wjl6aUcvVVlYZVVBalFXV0RqeXVnYlp5aVJTZHpCb21RV1FINGxac0dxTnY2TXFuTkViQkhhRkRuU2RzdjU0RGdORGl2aysrWHZVTVRNd3VxNW9vS2x5S1J0YzQvdis3VFpOYjBmOXFkNk9qa1hjTVgzNHFZYzBtYWthSDRQTkJheFB6OVRhbkVWOGwzSlhuV0h2a0QrdWJxZTNiaWVqVUVJRTg5Z3ZzaFBnK3ZYRmpaSGdTeTZwbGZRL3NiZGZtN29xZ3U3K1B1UXVUbVBicWo3dUFtY1ZQQzBuV1JwaE8xZXpEaGtzRWcrMTNMT2xXellNZWJveEZYMHFrL2pSVmlYbFBmQ1p6NzFDL3Bwbm9GVGV0UGlUS3VlZXgza2VPYUcvWTFucURqZWd1d0FIQWZuWU9nWTA5b3p5Tndpbnd2SFNXZzhhTEd5VFIvTENXNFVUVGtKQ2RHdGtOaUdTSnJJWlVLSTlrdnVsenNHT3Y4T04rZVFWTHA3Vzl2VXR0U3ZoMlVjUnZDUjM0eGpseHpjMkthQzlxOHZTeDVybVVqM2FoQ05DWjF6M2M3bVJSbXpLT0pPQ2tSclZ2WGhDOXM1NjZ6VDZmc1MzVjdFRHFoZmNxZE9QMDZmWk9hR3ZDYU93VTl0ZzQ5d25QZHBkR1BQRkJWRVgyU1JCN001NjFoejlvczU5NHQvVDRjTWIyYUhMK1k4cm4vR012RzNiTlp0VDk3d09XaGpRR0piWGJHVlczeUNQSmFRMjdLd2JqOGRhQVB6ZmlpTFdvYmpnQ09hSFIwS09naVRGUGtKdDlZQ1YwTzkzaGpia0ZuSkVEOGp1SEhHSmZKUWtVaG1XcjU1VDkzZzMwRFk3NEhWeDUzbjlOcDc1NXBrOXZHWlVyTlJZeEFJVDViQlFqQlNmUmY3WGpKaG9BcjcrMG1vUDFvWXpib2czZllZMVFlR3ZwdHg0dW4ybWNINnk5RVJndEREZVpMcGFjVGQyQU1GMnY4bEVHZ0ZJVVZFaTd1a2tOOTVETXAvYjM1OUZnOXBEVldkc2VYdjZxanErRG40R24vTFZsdURHU1ZHbVArR0JaTkY5ZSt2cVRuZnh0L1lSSmpvY2ZuNytVZnRtVXJqL2FmMmRaemdtTGpLNkZXYkZHS2Y0TnB2Q3B1M2ZhNlo0bXk2ZWcyMWE2NWRnMld4dllGLzdpL2s2SThiTVFlQ3ZtM3h4eDhuUnExWmYwSVlpTmpFTWdlSncrbjh0UWJjMThhNUhMSjFGZzhENTJ5VElnNXFpSWZtdUZ5WmYrc2VVNnprNWJLS2J4dnBDWG8zWXB0VnVjQmhXdGlJTk9lTC9yYk1kbGtFb1E3dDRVVTN0cDBzYWJFYjZtdFBPdkt5MU05a1NjeHRHMGhqUjhqUGI0MnQ0RDRDaHNpUS9PSHNOTDBSZ3lrcUt0cGlNQ1ZlNEk3WUpzNjlZTVpJTnlqbnorUDZtY01kOXhheVo0aVBuWG5ZZGhOVFdhcnd2UDlnWEpOVUp5KytmRWpjc1MySDg2NTdrYnp2eDkycllDRjcvdUY0QUlrNUl0bmJ0TzJUbkxXcE5XNUozcTkxZjFkWmZGcGtxWU11RXFBWFlydCtmVWRjVXl4K015YzRrR0pQVTkrdlFQU1NmWXRqRDVqaDFPQ0xmZXBXOFJSdDU2cEVLaExhL2ZhdTYzRmIzem9WUEVUWC9Fa1grYm8zcG5pcFA2L0dDV2xjcm9aZHdmWU14cGtnMzh4VVR5VFcySzQvTGM3M1FlaEJlOWkyRHZmRXpycXN5ZTFZV2FlNUpWaVc1M2ZiSm1Oa2w5Qzl5a0dtUFQ1OHFaY1haMmRJNGVjWng1MHNuZmQ5eWhsOVdkYnR6WERjekduQzMxek11d0xSR1VUNmJNQ1RMUFZUZTM3QXRtcngrNkd3ZDBNTnVzSGZ2NGRxZTdxN1BrRytQV2NiUEdibkpQR25mZytFK21ZeUZIeGI2aDg4aWZ6YmlsVGNvWmpHdERhNGVXREl4aUJFTXZuNEEzSkFlbEc5L0VpT0JkM0RWQnV4TFBlTWc3RExFNWJLSDlrYmJ0NFlaOUhoYk9zME52MWtHOXB3MlgxZGRaZlRON05vUXhyVTUxZ255WTdkU0dYa3A5RmhPc1J4d0pObnNOQ05wanVNY2VCV0s4dWNJajBZV3FhKzg0Yjlza29qNnllV0FWdjlYMXFoMUc0VGRQUlhpdlVtMVUvUDkrVWRtVlVqVHUzODdMNjB6Wk16UGY3Y1lEUGdXUDl5dHIzanJHLzVia3h4Q0U5YmtwZk04Vzg5YmUrR1lvUVorbXFmNjdVSzF3bytyc0JIeU9Qa29zblNQVWpmTEtjZStzL0IrL0lWTE04L0d2ZTd5TWVaTTRxaVBUMHE1cmlDRllUekhGUHhpcTZoMTd2U2tYVkRjWGZsL1hPNWpFSG9zVUFTczlackIzOFZObGlBVnNhZjQ3TXZzTFN6Um16ekhYamFXazlGVXRGUjJIbW15bGdHZTdqRXU0cFJBdzRaM1FQK0V6Q3VoYndNaFRmYjBBOXVWc0UzUmRPYS9TTmpUTmdqN1RINXRaVHJ1WkRhaHI0aDlwT2VUQUpCd2RnZFVxMkt6d2tTTHkxakRDVGVSNXIzWWhtOXNLOXFPS3VWWm9ocnAvYVpkenJIdnBaNmorQUVDYk5ua2ZNNGVjYXhqaCs2aWprUTZpekdGMmRaMXp5T1VPc2xpczVmRzhuWUJVNkxyK0JQUjFVTVJUVS9tZWNnQ3l3YVBTdHU0UmxQanRSbmdUUmJVY3hlNXVGOFZSV1BTcG5kOExpK1VodUFzTkY2UTRMTEp2MDFCZEwvY0g3QStaUkdlOThRTVhhYVZJVUtMSWdVYUhIOUNJVHdTeld2ODAvRUwxYlB6b3QzdTJHWFVNYmZkMk9rY1owR3dXRDRaVjRvbisrYUhKUllERkVSRit5c0p2dFVibkxacUdGbVcvREdPUnRVbm8rTFFXaERraHRFZGo3QnF4Q1owRk43TE93ZDBsZU80dDl3TlRhMlBZQUJHU0t6NUd3aHVKYkdaejZSSG56RXovSk1vaE9iZlZ0Qk9jc0ZOTXI3cTRGOU1EVDIvVXNnVU9hNjdYN0NlYkUzTEx1R1dGdy9BYWFlSXYySDVTaEM5cm5DNHM0bldYK0R1dzROK3lmSGNCUExWTllPOXMxVXhqTVZPT0hFZzBPWWlUbVNaOFg5Z1JON3FHTGQ3bVlzUHBmdngwMmZzWnpmRXlNaS9WWHZ4NzNtdWw4ay9WbHI5bitCeDBOclVqc1RMdWUrQTNicnZLN29qcmowdVk5Tzg3UUZqbFhSeG1jK2llbm5PUDNFTFpnYTMrMTMxM0kvYmZtYzVXbXdVOWRpdi9MOTFWeG10NWlua0ZpbXIxQzgzMnA2YXNucllRWUsraDdCNEhnajNrTllTdDZaYzNBNS9USmZmRDJPbWx6RVdRNTMrVVZ0T2FtRXl2MmY3ME1Gd20vbnZYcTcrRXUrazZUQi8zWW55VUZPcFFIcmpTUFAydWtNbzFKQjJVV0xsaXZYRi9UM1JXUFdOVDRjdUg1V1ZSNlRLb2laTGw3WmNzbjNQVkZYbWdzaHlYZHRqay8rVHMzRmo3N3ZqZlVZZmVkeTZoNGJCRlVxUmdNSlhWblFWR24zZDFiaWprRkYyWXpyN3p5RFRhdlUrMjJGZFhoZFRaVUJQUVZPU1BQekN5Zm4xZWh2ZnFqd1VmTFJBWHRaK0hqMmVZc0NheS9jREF0Z1pNT1k5WlBMTlRwS3Q4WmRCY2pSRXZNOEdZMmNUVEZ4eTBMR1hHWUZ1K0U5Y01COFZtL0RVV25NbnlzU1lpUlhnbXZvNEFNYmNUYlhyZFBpd21GclBvU1JmT21MVFE0UW5UcUdrdGtMRlNkaFNvZXJBWUQvNmJCOE9peWZEc3Vudy9JZjVMQVFYUWxmWFVsZlZ3cjBrQzdEQnVkNVVYWit0bC91MWV1Rnp2bnpnYVNUTnBsU2YrY1lLbi9GVVNHSmo2ZnRTcFAwblYwRTlINE04RXZ2aGZUckRIREgyT3B0Y0tOdFFKeWZhb0ZIVVZ4T2tuRms3RWhmZ1o2OEFnYU0zRkFrUUZycEs5SjllN1FmWEJKODlJbnh1MGhsMFlzOWFiVmFoTGp3SUowTVNkRVRrSFRmeXd1MDI0RlUrN3o5SFFFRUNUdmNacGtBZGsrZTFEL2dJZ1NEOTIwdUJ5RHJTU3VRNXlvZ2tya3h6NE5FRmhVa2t6SDRnWVFjYmxkcWV2NVNWNkM5N3B4RUd5TVo5RGdST2RWaERsU2g2MVI4bHdNdGFDRkMvbjBDT0EyQ2xxTGtUbkpidFcrdUFUclBnWS9yeGVscVFWZE9xN1Blcmt4WUJ6MU9DbEFpODBkWHAvZURnVG40Zlg4QVZFUGxzdjBabDhFSTFnZklZVFNJWFVKYlFNTUtzQVlYSmhkQUF0eHFLMi83cVo5b1lEeDIyd0dZc2MzeGU2elgwSDZTeEEzb0NRemRUN2l0TDdWcHNNejhPR2lzYkdWNVhXNHU1RjBwMjR0UHl5SlRpV2VCb1NBZGcrdzlkUDRqSGVxNzJTTnRTNGRzU1pFRjQxdEZHdkFrUDQxMkdBejRKR09BSDlyYk5tbEZtMVBBM2k1S09Dc09hUTJnbE1FV1RLMzhFZ3o0bDltMll4SEpxSXU4bnhHYnZBOG9keW1QK0RjazJVSGFBT1JFSlRrdGUrUm1aSjlVQUpzazRaZ0plL3NXK0J1dldUOXZZNWpLSTFMWVJ3b0tJVVBYQXJlQXo4L2w2dGx5dGZpclhvakFUSzhWbHAwVkZlUUZCUlBqVDlSQjJMZER2bzRTMjlMZCs2T1ozS0pxKzFYdVRjNXZGcm9ZM0lWbEpTK1NPaEc3cHlpTVF2WnRaZy9aZzJVcXpISitsaENUYUh4b1htbnBPVC9rUUJ3R1pIbXhqKys3MFF6SkJySFZUYlMyOEdZaGlHZXFqQ3p4ZTI5WUZoSExrcHJaaG9adGZNczRuam9WakY4cjRpNnVYU1ZPVHc5c1UwbHQwdGFjK0FUSTdwOGpQNG9XV1JpazZOUTkxWU40RGVNdjJnN2N1WmF2UmJ1QzB2N2tBSGRrOGQ3RDlIVENnUlpiNVFWOE9RSFF4alpzM3pPT3QrWTJkclBCVWVNMjkreVpvL29CeGZrdGM4MlZyVElyY2NPMndwT3k2UFZMRlR4bnpRWFNTcUVTbkZkZkI0ZFhZNE5sY3ZvcWpKMGIrOFFsN2VxUnpiU3pBejZ4VEEzNS9hZm5vYmMwVGlOY0pFRUtMclpiSStNOVRQMm5NMi9QcjMzd3V2QVdwQTJERzdlRGpYQThEZGtCVDBBU1Q5ZmZ0UUZnbUFlUkY0UkdzRHpqdENxSlVBR1NWM3BWMEJRbWp6aTVWNHUvOExsVUtjQ1MyZW5oUGwxSjVzY0hrem5mVm9DeStYR0FkamVieXpiZ3pqRlZpUDFVOFM0Ylc3MzRiVkNjWmI0OFlxRmpIR09YMHpIUjBieGFURHYydG82aGJtV0pVcGlhMDliNXpuLy9vN2JWVmREci82eDE3VkFVMUFxVzYwRGMweVdCNUNIN3VXZVpjRzRiMXZQOTk3OWZ2MVVMbGw2QzBsZVlFSnBrVWd3ZDlqSGhrenZHN1hEUTJWMHRURzB0SE1oMW1wS0pXOHVjYmd2ZFJwL3hQQmUrZmg4T2ZFY1NUODlqRlFMSlNvRWhwbWdzOXBESE12ODhkN3VQT2NwMTNOODY3dUw4ZmQvWXFYN09TcElLdDZjZk1FRWZCaWZseGN6SWxzTDVzaWI5azNuR0ViNEVnMGcyZk4vTi9KTnRITU5KV1BoMXNUdytmcFdIemU5M09aWk45QU1rVkVVYjhIc0lxQ3EyL2ZzUzhUU1cxTHFYNzdKbEJjRWRJeDlQMzJCZ05kZlA3QUpBclBtZUpPSTFKM1pyalRRaFJmc1U1eGZ5MXVGRElXOUR0dktrcjd2YzUvVkNQVnVhMmpZbmU3UE0yUXFZT01ZZmtGaXU3bU5TbGJGK21BVEN0endlMWU1bmlSa2g3RkV4SUI4VHB4ZzJqdUdqY1MvbkZHRFFVeUNKN3g1V0x2Y1YyVEpyTnhSUHpsQlk1M0ZnOUd3bkUzd1FiWDQwZG5NT1hyelREMndHU1ZEL3JTZ3lLK01TbEZTeGFFMSszUVpEKy9rTUVPS0RjRWIxQ0lRa04wTUlrRnFMVXpxU0Y5MXZ1M1lwMHNRKys5Nlc3dld2OFcrSTdVbmlPajFIK29wSm9MRE5VWlB4cSs4TlFhUW4xNGxObUZXaEt3ZlhyN01NYmU5ZWo2RWtzb1R4QkJrSXhkM0hGTjhWY1lBNzU3RDQzY295RlZqb3R6eHVUUGMwalZzUUlGS29RM3M4M1pFWVdBbTB2ZUZEWFMrd3VVZitMblZncmxmbXRtRkROOFR0UzFZTzlYdnRrT3k1U240VEYvOWN4R0lPTjRranF1M3JVM2swV3MwbGZRY3FCR095aE00dDRzYzdKUDhtMjhZeFdlU0ZKTGVLMys4ZzJ1cGFEUG9lc29DdU1hOTMzM3VzeDllSzJOOUhIdFV0TnQyeGVMUmpFZWw3WWlkZGRXSS9jeVhmYnllYmV5L2hrdkROallTdFJRcWRzOXAreDNrNk1aVWw1R2NkTVVrTkFmRG54WGUrNzRXTDFkTFFDVmtRSmplcDViYVFQNGR6VmpTZlRISStBYklmY0w1c2grNEJ5Tm0rUi9aRDRZZmZPT2M4VS8zVUg1LzY0MU4vZE5VZjR5dnhtN1o0R2M2UEZuN09lK0xadDk0VDNSZkxkRm1vU1lxdEtSNmtzSXRLMytPQVk1TnpCcjVvdy83TGJNR0trdytKcmFKOWwrLzNXem1FOWhZNEx4OUkwdE5FRm11SGVtYlRYQjR3eElPYkNkQXkxQzFlMy93N1kxWXQrQ2x5Q1c2b2M0NVpiMTdRY3RhZ2RXY29FWDdwLzFIN0Qva2pEaUdhaEIrVFE2RDc4Z1BXOFdaOENmblZJU1p5VE8xVFo3OTZTTWpaK09nTUw5RGlIK2M1MURMK2hPVDVTbHliWEdjOHJtelRobTYwV1FHanYya3Z3TzZvMXp2bzNMTThSYWErVHArN2tpdlZBZlpNMmthdXBBeitJbUxpYTdxMUd5bHgzVGZ2TGg5UFp6R0JtdjlVTGRLckVueGZGdVVkcnVUL1A1U2c0RTVpd3dZU2RtbFJJYXl1azJVUThqNU1BSUFiUitEODlTVWgrMnBlNkJJZXQvNnk4alplVDl1U3lLM0V2aU5mazBQL3QwTHhoT2Q0ZGowM2FIR1E0bUl4V1NZenVWSTQwbG1IUzYyRTduZVRTYzRpUGJXbEk3Ukg2aGFkcVpXbUd5VXBVZmxaTFM1bm1ab1BwSDRIMjBpSVFUUk5QNUNVdDBvd2NQODdWd3I1SzdaRjZobHNnTmVZczZwRjJLVnRMYWs3ejFTWjY4U2VCUllDN1RHOHB5NGJxaHhXTnJKakRKVUJZNUxidEFpMisrQ2k4eFBuVDlUWWt4YTM1b3pLN0l5UWpqNU5zNDV6ZkJ0ZlFvbkJDcEtxOWQwK3pGTzlnVTB4enozUVU5NkExUGNKYVJDU0o0VUYwWlEwWjZrMHhibEZzbmVQellOOE1XRGc0cDJQdDlHdllLTS80dDYzYzRNL2VHOUtPSFY3RHUrTXRYWTdNeXRuWjFzZXBudnU4Qnp2UjMzYmovTjFKSWhyVkVDVHpseC9ZSnk2alVqK2ZzTE1hUXY1SWprN0NTbjdvVTdXMDg5cVorZnRPQUltZUt3UXVkK2h0L0E1bm5qbzNXWWZTQmFlMXdpOWZ1U2FkSWtmM0hXTzFlYjliaUp6c1c3ekVNSnRMN1dOMlM3SGd0Si9CN2lSRWJMWmtPNFBOWWg5V2dPbTFoV2l4UGZNTzIyRTEzV09pbmFtdCs3cGNyZUozdThjWjRWSTZVUFh0SWlkdmQ2aFcrOXM4bklySHBSVXlUT3U3Titic2FESnZDNmp0OGhZcTgwTzMrTVhkeW84L214ODh0bjQ1TFB4eVdmams4L0dKNStOVHo0Ym4zdzJQdmxzZlBMWitPU3o4Y2xuNDVQUHhpZWZqVTgrRzU5OE5qN3AyUGlreW8vVXZhYTdobE12Zk52cXZab3dxaVVtK0VmejZmZkVuSnR5WC9VbUNDUXZnMjN4T0crbVhIc1hiRDlmNHNJK0NPK0M2OUx2cks5VTBXOWtYQzlDY01JZTUrOHh1WHlFL2NqT05jVWR6cFVFNlVCYTYzSGpPaEp2dmZhOHlieFNrei80a1BuTGNaTDZmUEZCRFZqcWVmUTdHMGwzaWtmajg2bEN1dmhoemE4L3NXVlhaZVV2eFRmZHpMODAxV3VXc1I2c2M1RHRpSFE1Q0pHZjc3UEFFTk9KaWZOU3ZoVWVjWjB3OHVmYzlucWFMazFMeXRxcGtRZEJpTmY4Q3BiaVBPZHUzWXBqWDgyMVUvNjg3ZzFLeVBVcnQ2Y253QkF6eDR3TFBwR3EzNWpqWGFyMVgvSUlNdFdtOU4wYWxDeFdkZ2d6bC9Cc3JRSEhyeDNqZUxOeCtiWDk2cGtxdEVjSzMvbk1GV21UaXJQR1JKYWhiWEJESXNvZmxOZkhsWTFabEIzZzFMY3FUOU5rY0tYZUg5ZjhpaWVDcmV5bkU0N2ZlOWozN21kbFRlbG1ENlJqOG5jM3E3aTJCOXR5N2hQS0QxSDk3TnA5THV3cTAvYUJCRGQ1STZqNitqSFZQWi96dTJCTVlhWCt6cGRIMnNzaUUzYVdvVUF3SkRMcUlUdWdwekx5MCt4QTdSdmY2bW13Z2xWRGZtWldOQk80akp2NXNuU0UySjgrVzVkelBvQktuQkRqQXlZaDYzdVN1clhONlZaaG03aEMyTittdzhQcFpjelc4WVFGUjRCQTQ0T3pML0lZKzUvUGRaNkF4Zm5uckJXVmZLeFZtemUzMTk5TElBc0RkK052MDkweWlIYUpFNkh2LzNlVHlRSUpyaDNPM3lPRlVpVW4rdWVSeXg1amkwdGswTk5QOW9JQ1NJcGs2am5aYlBPMWJlU3piWFBRVEVhTDc3M0Y5emJxNC9na3AvMGtwMzBQT1MyV1A0YklYNFZFSTAvcTFiNm5CYkRCaFFQNVNWVDdTVlQ3U1ZUN1NWVDd2NWlvbGhJWmttNXF0OGsrUm1VUVMrOU1abHM3VTk5RmFFdUNOSjBkczJ1QWdsRk9SbGtyVm9KTDNMMEo3NmUxaDhiS01iVTlVeWFTcW9GVzcxUWxwa0FPMllTUzBMd2FlZ3drZUxLeGJsbnRHcDZEQXpEWEFrYzBNSk5TQXM0VUYwQUZPRGlaRjl2RzN2Q3pFT3F2TFlUNkpGZitqeWRYTG9QRW5RTmtXdm1iUWw5WmFPN085R05Ccmh6cHFac0pFSXhWNkhFK2JFOGFkQ2JuT2RtR210bW05bktiWUxtQjVLbnkyMEozU2lOa1ErTE9SQlZpMWxQMUd1eXZVZUtrRzBuYXJWVVE4Q1p3T1JkWU45eGMwMzA0MkpZL2YvS2ZReGhkVzhkUDR1aFA0dWhQNHVoUDR1aFA0dWhQNHVoUDR1aFA0dWhQNHVoL05uSDBOV0JSMVYrOFJhSjRYOHlERUVBNmhCaUhFdGtPdHN0UWhEa3hZWEYyMXVJYm13SWdJdy85MkJ2UytNVzRJQitJOC9PVkZqVEhKQ2xkQVpDUTMyVWVCcnpyTzVmVGtYK0s3dDIrMTgvUFdVbmIyem5ocjZUdTNmR0crRXh0UUZGSlQ1RnQwaDREdUFXZXVrVk95VlI5d09mMzZaL2I4bkpmb3J0UkYrRjFwKzlTeGtkd1VSZitMRzB0V2g4ckxFRGpIN3BuUk1qOWpUM2ZyTDZQRDRWT3dzQzM0YWd2RDkySTNqZFNNdUhyZCtMVDVRVEV2aTMxRDk1dzA3Qi82a2w2OG95YXZWOEFXNUZQWEg3TzMvU0Yyc2llMFpnSjBiT1FreWZqdVpKZm1aV1NlWlZudUJFbVU1YXFSTXVsZkYrUVFGOEJyVjhDU0lyODdtc09XQzk5aWJMZzZUeWVXcExqWE1yL2JkOUg4SE95NHcrS3B4NlFQNEtKdFVKOURYcks1aWI0RkFQRmVXajFTR0ZTRVVPZ2VRT1NFeUQ1STl5dDMxUjRwR3RvVGdNRE00Z3RwbUR5RTlzUVV4ekRNZ2RwaGFpMTlVd2hCRVNVNkJtVGJsZUJSVHBQeVI1enYzVXpHUW9uZ0lseTFjd3kxYTBzcVFSRE1CVFFzOStRZjdyOFlVS3FqZ1JMclFEYWVtZHErZzdFTHkvSVM1UXFVUzNTM1VWOHNFdHN4czA3YmVNNXd6NDV6czhRa3NzOFhxMXZydnVrdHdpWTNsMjQwQXBLS3UzSC91WkdNNE9MZVgwbHV1aUVBY2FZNk5mYmdrellleHgvdXAzYjZId21GU0Q3UENaejR6cWlTMjhRTE44OG8rNzFCL1A0enAyeStWckdoYXFFM2dXaGNvMzRpNUNvNXFSZjJNNmdKT1pkeVBreSsxYnhkVWY1YXlXQXJoSU56Z1hrdjZhZUJFTzY1OUxpdllhNEFPYU16TXc3ZFNNRHplT21qNnRaQTFDWEVKbGp1eHJuRXVXUkQ0SEV6anVCNE8rSWovMVBKeEh5RExqNTMwUWUxSTJvNGs2ZDJGTU9qaVNtOSs3cG0wV3ZvNEtVbVp5M2xmME9PSXNXdElzWnpsa0ZOTTZUazJoS0ltZlBCZDQyYVY0cVJMWUV5ZXZZbUN6bWtBTXNTUTZBNXFXUS9RQWt1RjdPRHl0TWtJRFBxVDVIaWtXL1hpZWFKTy9Kb3IzNnFUOCs5Y2VuL3VpbVA5eFFEKytNSjg1dHc2b1FaR3BieDFRMkUxUHczVWpqcTNnS3BUZGRXVDFrYi9heC9PYjQzc21nUTl3ZXl6UlRFaXJOaGFKWXZtSVhsZmxENUJkbHdtUys0RWNUaGhkZUY0dVBLd0FxaVltdnJyZGxhSlNzZ2ZlQmVBOUIrVjBFS28wRlI3YXBRQkRpSW9YRU1vV1RMT20reGEzdyt1YmZWWXNaS3JHOXpEYnRHR08wYnhXdmMyamR0ZE81LzFjaHIwRTZqM1c1Ym5OL1U0N3B2dnlMWW50QlRvVGNQWitLMW9wZzlTaVcrNnAvUEFrSU1RRyt0aXp5dk5JRWpsd0hBdHFBYVA0eGVkUFBwbkIza21xZitlYmQ1ZVAraGtoMXpBOFBiVU03WFNrdWluR2hQczVsSDNlMy9LZWJSVVQzNWdHcjd6ZUdyN1JCV0ZHOGpPVFJDL1dVRU1tUVprMll6RTJDcVkxekRYa1Rqbkl1Q294QlJuQ2VPUCtOaWJ0d1hVSlJrRllReUFZRnRnVGp2OUVjMzhoQnJ5bFIvSXFRNnN3K2hCVE5haU04dnAvZ2R1Z1ovQVpJK3FhNXFKcms3NHJQNm5FNUg1Tm9jN2R0STFlQ3FYdUw5T1F1RXNzS01lRHBYYVMrT2ZGeUd4NmpXb2hYMk5ZV2QyVGQzbVdCVnRNWlFJcjNlRWp3Y3ZVOU9Ca0tHNlJIcko2Mld4SmJ3eWM0YmFSaktLNkhnOHk5aEVqWE1SdDNreHl0cStUSDkvc3dkZEx4MG9iejltNlk3QUFuYnM3d2ErZkU1aC9jbEFVbVhZamczbU9qeTBQaUcvMUo5MDZ0RG9TSFAzSnZtby83RTVyS2RDTVpLV3FKa084MzZFYUszSzFCRFBWdFA5RFhLWm9ITk9qTWo0eFRmeGp4NWVncXFTWEYvOVpKRDBCUHJwMmQzWWd6WnhnckF6QXU1MzhPOGVOZGE5SWxmbkFYbHFRN1VVV2pMMWEzZVhDZGpvZHJ2dzQwWjZ2UmZ5dTRYb2ZrMjJGcVN6cnlhUlBINFAwT0JQMTNFZ2VMbTJYWE9aS1VQZUNPMERJZVA0SnM3LzBFeHgrNnBrVnU2Nlc3YnUwKzltN3hJSWFRMjlFR0VkZXV1eEVMU3M1azlCcnBFMW43djRDSXFVWVMwZHBjNXY3bUxiTXFhV0dOZkZFamRRRGpLY0hYU3YwVStSZzQvOVNiVlluaktFbm5WVXhsdGJreHFZa2JpYlA1WEppWE9NVDIvZEE5bnRwSzNQV25rRmEyblZjVlA0SVE3T2VFd2hkRWUzVUNTbVEzMjVHeUIzTkNWSjNYTFpNR2lXSUtlcGpZTWIxNU5vbDU0OThLTWVQWUkwVEgyQjVGdnBTZWdUSEVzUldyTGdORk13QjVLQ2gyVGdpTE1hZzRwMCtJOVlJRHZoZUpSNVhrbXg0NVo2czFOcGdrMnc0aEpQV3orWGxKNmpRdFRvWHVtQkREM0NRVURQc1pNRVRtaGRUZndJbDVuWlR0ZmgrcnhBYjlLZktTWTNqbXRFYVZrdVBRcGcyRUhLZEtzRnduTjYyUW1Zc0JKcXFsbU44N1NVd0pzVGFwVThYa0hpQVFJREFGWmprdmRQR3Q4L0VzZmpYTjFKUDErSUZuMVoza1BqKzRMbTFrd1dNRnVqaXVydE9HNVQ2OFNscDhnZUVwOW5uUElvMjRHVmxTTUFaRUh1c0h3RDNlM3Nzam16Ui9LQWlERHl2SHNGYVRzS3gzbllTMU9TSTEvRDA5YzNGdDlwR1huMGJJL3c2OGZHd1Zyb1hhdWNJbWorYWNiNXQ3Zk4rWCthSHAvWWdkWnBKem9jcGpjR1d0ZW82cDRlYUQrWmxTMXMwWFo4bzU2VDRzR3JtRTZqMzZJZ2JSakZNSHQ4aGpZZW9ZTEF0ZXQ2dHBSeUp3eCtBWjIvQ3V4MGZRL2piVjk4U3FidFlKVkd4RkVyZERaM2FVTjZYcVIyNG9KZ0EzMXA3V0c5R1NoaUswVG9ZMDNTY044OG05OEpsL1NaSWR1Vmx4cGxYT3ZRNXlMQW9aNERUVzRqQ2ZBbzQzdVpLK2Rndzd0ckx6aGdMd1FKdFU4Z1hmQThZN0lqbkJPZTY4TG9GaTRGaG9HWHdNUXU5VWtqN2p1bnVNL2IrVkQ1TnBvM3VQOHlHdDcyUktndU1DSzRhYmw2RTVKUFZYbzVYZDAzMmtlejFKUjJOQzUxeW5zOW1lRjV3RUphOEV3Y1BYQ0dHN0V0bVhPajF2VUlCMWU4RU5RSW54NzlUcG84TzBDOW40cGxJM2VBdXJYNjhicENTdnNmY3MxZ2hmdjArZVl1OFoxais3V1FOOWJ5T1puTFRwYmpMK29xSEYzbTRnRjU4TWllMkc5SlUrVmpEUGh4YUtPNWRiN0dSUlQybmppVnRyQVVHa0o3Y2JCdzhDOG96YmhNanloaEE0eTdlYkVSY0V6eDk0bnQ4bU1XeWNhMnk3RVR4TXpVYUZxVHlxRWlMVEJrbUJFQUx1YTJxYnZnOU1ZV2ZQK1RYZ21IMlZrUHp1cGhDdjFoMkU0SS9iam9USVczTjRsc2RyclZYYi9ESEpOcjgrRDg4SXh2VmRVaWNjNTczbllQTnJuV0NaaVQ5c3ozUnVZTlFTZTd2bWIwdVh2RXd0dnZicEdzWnhNaStJemE5ZGcyWHhKdEhmalJxMFR2aVB5N29wekJrMk1WamZIYkp2dGdsUFYrcVlyNHl6bFpRNTM1T0paVFkxZjZqVlgzYXZ6VDhuRnI2czVXekNxQmFZNEIvTnAxdjN4SndiY2w5bnpWWlhUbUdMdzdEcFhTZ0gxamt1N0dQd0xxVG01TTQ2WGxKN1VaSlJJLy82S3licEpYNWt0U2JwYWx5eHc3bkMzS3l0NmxZRGxPL3RzaGJrWStZdnh3bnFpblkxdjNKSGZMRWFVNzRULzk0dEhvM1BwMHJOek9QekI4VkZQN0ZsVjgrc3Z4VGZkRFAvMHJDdno1dHBJZHNSNmZJVSsvbGpQYkdNeDRUa3BjUUFTQ1dCY0hzOVRZZDRWMXV6cURiL3RHc1RvazY1ZHVIZ1NPTHBEb0xwR2I0ZW5lMEdtMWltRWkvRFdoUDlIQk40YXFqL0tocUZVeCtvL1l3SjlUQ3Z3N0xuUXVpWXlpbm4rQU9oR29QV25GRW5zbXJXNWZUTkxOcDBQbk4xU3JZc1M4Zlk3ZVdOdXdUZmxyUTlhYnJNYjZyOHAzbnN5UXFQZTR2YjVYaHdKR2U3SzdYTlJkMDFJV1YrM0lPd2oydGRNZGs3SnpLMjZmbkxlWDhISkNaOWI4UEdPL2RZU3dQSmEzdnc2bmNYdGhMeTZ4MkRja0dlTmFLc052TEk4VkFVVDFpcHFSdXR0QkgvaW14ZEs5UjNGR2ZGb0xQZDdjMVc2aE8xV1VKeGpjNitFbitHZkVlRmFlQzJJN0V3YWJRQ2tvNTk1RE11emN3empsakdhQzFtSmZhSE9UNVNZSWlNeGZuUXpWWVI0ZVNKNjgxYnpOMWg4alI5L0s3WE1ZSkt0c2w1UlVuTTc2bk9rK0RtOWV1djU1L3JRWlhyc2RSNWhRMU9PUE5XLzNVdklmTEtTWllISi90ZnpvSWNXYVlHUFU3azNZeXZJSy80a28xNHpzZmdFT01vR1o1ZHljdEFUeis4MUpCYTU5ZHZpd3FIZkVVc3RJc05iKytHVlN1YldTMURFYUozOFF3YUlaZnl1U29vMCtubldBTk5NTm9uRU1iNXVGdVlqY3Yzb2xLT3MwTTlmV2VaOHBjS0hUdWFpNVBGOWJGbXFMYmN4VlpueWVwSzM0TzVRSC9qeUt1cFBCR21EYjdLNlB5SHkvWFRCVnE3cCsxcUV1VVJHNzdHUGdQcUxNWDV1dUEySmNYdWF6bE5yenlEbkc2WDk1MmRmWDQzS3pLNFpDZ3V4bnpSZXFqcnVHdWFoREFkRkI2N3FUS1d3Wll0ZUNnRGtUeHFaRW5HR1RuS1hwMlBpNXNhNHM2VmZEK1BETG9YN01RWS9aYk9kRUhSMStvclplK3RhZVJMcTZtUW9keHFtanFtQmw5SFI3VWlYN1hUNnFxbktkVjFTZ2VXeithby9FaWN6Y3Y3WUxZS3grQUw5aTh2UjZ4VzJZS3JHZkZxdGtuSzIxVVdDRjVhOVhTRGZiWnNsMHNZVmsyRm9aWGNCWHR3dmdhMEpXL2U0cGV4OGVsR0dNRXhNd1Z0SFRnaDBmRm1oalJ6ZzZ6OFAwanJTejBsclNhODFESGphcFQrbjhnMld6SWdOVVNMcmxzc2Jjakh6b3pXV0pmbTdWTHlaK1R6WFplRE1yTysyT2l2K3JESzNKUm5PWXFLdUZxcjE4YW9DMkZVSU8wcmNYWUZwbmFvWjhRVG5PYm9BK0twR2Z6R2xmb3hpSXFNNXM0eGNEdjZrMmNvQ2E1VUlWRkJTQzNVZlRNamRjRUdFTmh6Z1hWeHRLS2xDbjUwSHRsdGxIZVZScUpTTy96NlJaWjh4aHNMcDVmZzY5N21JRE1KZDQ5dXhzY2c2NjhCeHlZZU91UEhtejFGdGNkV3BPTksvd21uUVMvVWQ1T2VHdHNaNjd1aHVrVjZ4T3BwckJzdTlwWXB4Qk5rL1VjMllZem0rTk1rWkRkeWo3VDJuQmpvdk5UdVpybXV0Tjc5MHZyYmx1Z2pqcXgxWWM0b2RDVHN6RUtzRmRiK3UxZ3pOclp4aEFSeFE2dE1yM2g0QmF2eWlES3V6ajZDYWVPU2VSYnBkc3krWVU1cjdieExEeEZIYk9qWWNUVnNKa3RzYlBjVUxLTm55SnM2bTBFZ21OaHF6eGxUZzhPS01BWWRvV1hhOEZiMVVZVU5NZ2FCUUJqNjhpb09aS09NQ3phaWdxMGN2SmZSNThZOFR6QVNTL01kNDBlaUNnVnJVR2N2OTdWZ1c4TG5WZWdZSHV1VzNuM0pqRXU5MnpOR3BxSTFVbnUwRUVZZzdHZTRWYnZ4V0REOVVPYVVrb1dKUkdWL2xFRTJyckJlM2huaExWRU5TQjRLeHRCSVQ1RG5TaGorQ21iTFUxN3BWakJpM1lqS0lkMCtwVXgvMDRBd2NDOUNmZU1RMXBJRHlGdTAzOGhNbmlFcVR0TmJyTEpTem9LNTRhOHoxMVdRRjdQdGgxUnpkS2pDdTVSSDR1bGpabEtyYUVsVnJ6RFAyeU01T1pxdVlQdnRoN2N5cG5VVzJFZmMxaEdFWkg4NzV1eVNxYk43WlA4c2V6ODczTWZnRzE5dDlhcDhVTnREYkFQLy8reTlTM2ZpU1BMLy9ZS2V4U0JoYW9yRmYyRmhFR0NnR2pDNjdaRGtRWUFFVEhFVnIvNDVHWkdaU2dHU1VoaDNUL2VQeFp3ejdiSkJsN3hFUm56ajg0M0NaZW41VVdpQnIvMGhmRFlsdVJteG95SXBseXVMcUswblZ4UGRrd0Z2MEdwelF1RmNRSVdwNFo4VHUyM0lQQmFwSjRDRXlLaHRxTHhGbWd1bEhnUnV1LytZVHQrYnREU01GVWs4MkxPNE1tR0hTczNSK2RkY3EzZ3JJeXdtSTVhMW0rUi9KMVFpbklQYk5uWU9KMEpxWVZyMWRnOGh1TldlbHBveitUYkpaZFFsZDVEcHNtbHZvZzFiZTdENUJHV3dzWmhDMWVSVjZiOXBneWxVV0Y1UC9hYS9LZXBPdXNna3BtelUrbU5RRm1CMmNCNjR2WkRSTTdlYlA1VGRZS1NNL0ttWU5ieXRyRWtSTCsrbHFRN1ZVK0NKTk15MjZLd3oyUHJXb09KWW5SWEdiMGhSSlQ4bjMvblBvSjFMS0JIYTJzR3JqbFlrWnBya1ZBTnZXTDZtL3U3QzdXUG9WZ2NWcDlvTnZRcC96b0tsWHoxbSsxTjIzTVh6TVBCK0lMLzA3S3IvODdycTg5VTZ1OHR4VS9ZY1dyYXFjcHRpeVdMLzJqbEZVTVl1ZzdOdmFVZTMyZ1gzRGFaR0pmdEZac2RrSnBHVGZROVNPVHVtU0tya1o1WTlYN2ZHTWdUTzYydG42OVdVa1ZqYkE4VWp6M2tGQ29DSTJnZVQyQjd5UjJWb25JeDZoMFRPMTR6N3U3cVdUZmU0bGxROTNsQTJzSmpYNElySGplQmt3T3d6VXdwdFc2QXIzT2xreEdpWlB4N2hCRE9rcmk4T3JlUjYwYWhRdldTcjliMUx4andxMjZtengzQ0d1VENhNTZLS1lTQWpyTUxLbE9mcG9BcVlFSzZoMHcrYzZSU3Y4WktRL3JKalpDQllNRklvT0VtSWxXbHJTV2xoOUF4c0RyZWQ5dURRMFpza2JndzhkVGF6MWRZZVkwcnkzVnR5MXExOVhZRWxSK2pJVW1EWmxoYllVYmlkV3RDNVRnbWplTWJuM2U4cmtYU0k5dmJVcGFBZzFpUHpPWEZNZzJjRzUzdFlSNENTeHBVbzVqQTNuaTRrZU55cmZNMnNhajh0OVI5c3FWOTJiUDZSdUM4SlJOZ3JweGJSYllGU1k1QU9remgrRmltTHlYd3U2TjZUSEgrWkJGR1JWTlhSd3lYV1BCeWNjK1lMdnkvUmpZaXQxOTFxWDQ0bVIrdTB2Ym1tM1ZCNmlTNUZHN0pHam5WajZ4cHlLa3I1WE52Zm5rS2hUSXZwZG44aitvUmtwM081TmZIZ3JiUzFiZGErd1YyRlVqMHBNVXFZNzh3Wk5yU3Q3blpxR2pITEdkRzlhVzFiVHRocGh5SFpwOXdZenVXcCtrR1BkN2JCL0dKNWRSSS9RRTJpMTRCN1dxTExITHFFdWdXMUFoeGp4dm01Zmp6WGorZjZJYjEreEk1cGw4eE5ka05ubnB4ejRMd1dEWGVlM29yOTlsSWd4VVBlNlpZVDZsYW1CZ0JqZXB3UU9hRHV5QnhRRTFjSGR2YllkdlRXdWRQY2RUK1d3OFBIc2pVWWpSK25JT2RreTN5eVF1RG90TnMzYW0wblpRaTNwVHJ3YnluV25kQ0xESENoSXpHbzErN1BITE8xbU1MNzVmOG1xR0VuU1o2dzNRMzlLSVN1a1lMM1F0YjlEWW1oTDg1L0F2MkFySG5HMlpGNzlvWGptTTdMUHlkUHFIT1NwdlM1ZWtqZUZaNXJtU05jM3ZtWU9Wb3hON2tpMTlNemQ1MmpEaFlQcXNFV3I3bi9MTGZML1JkZExoY1haM1A1OFZIZVVVTjBIcHk1a1JFNjdmNDJwM2EvNTkzKytySGcvRlNzUWk5YlV4VHY3OU5nV2htdW95SGpVWFhNV29DeEVyaDlBQTBJTkgvVmhPSXU3QmxjcjREYUpheWxrN1hKTm84L2hJNEdUaUFrWjAwZjZ2OUFqVGgzOUdaK1Bkc2NJR2w0cmdHVndXODhoS296enlKbWxpZXpkUlUzR20wZGMzU3pLNC9XQXZuUDBubTVWc1UyVHdlSjJPZzROV3ZuM2dNcGFDSlo2ajRxSkNWM1ptbzdoRTZPSkxibXJuQ0ZjUjZkWXpDbkdwZHpzTFB0NkNPeWppeUFCZ0lhcHhacUQ4a2FnM1N0TXprN2xDUnE1T3MveWxJeTB0cjYwbWVZWVpwYW04UndhajJlcXFlRGpWVFNJSEZidXlEalBwcnFieW9TSktGN1l2UkVxLzg5bjEzc05QdTF6NmFFeXU5d0paRHJVbWQ3WjJZZFJ0b1IvN0plUjgrMkR6enJjUHIwalRYemtYbnFoNUhUUG5LcGFFZ2h1eUJYSDd4NWF1K1VJNjgxUUhlemQ0b2N0ZjYzeUdGbDNvbFUvcUFVOVVTNjAvbDJKMlk2NWdIdGVkV053QUVPSGJmUURTNndWd09nTjFGbjRTWFFEeUpsNDBhdFlzSnpTZktrYlk1cXNzL0lqdW9IVnpjQzl4RzBwaThRTWgvNlRsbnViRkppYlpXdnEwamxnM3FVamtRSjQrLzM1NElxNlRHYVMrbkVkLy85Skk5MGwvR3Z4OUgvMzBUcWxVanZjblJ3Yk5wNk1lb0dYTFZHemhoUWYvSWJBbm1JVWQ1eWEyaUN6cDlxS0lhRzF1MjBCRTFqOW5sYVBwK2FSWDc1K0JicVdkWitKZER0a2RCTWlaUlhwS1kwd1F4cTlKRVgxWGVVZE1yNjd0Qmh5Nndka0F6MlVyZzNHZFE1VWlSN2liMEhQcXlIM2UybkNibVZSWG9NY0pyMHJOTkVPb2xOTzlpeHBrOWR6U0hHTnlBZkpkRGJnQ2lkSW4waVpUV2FtdGdUeHZaTFhMdGJDMXMxamo2U0JZcnlZNUZiN2U1c2EvZ0ROY21Ublo5UDlTbFBtazcwTmQ4eFhuaFhOK3U3b25TRm1VaFhFQW1kS1RxZVFNTzF6ZTZCa3hSTFUvQncvbUh2VlRmRU00aXg4OXFqR2wrTGkxd2pMdk5YNTA1MXNKZzlNSllwU1lmNDJudkpwRTE2a1lHTy90VHhsc3lkUE9ybHBZWW5tZWQrZ0U2dVpDNkNCbVRtVzlyQmxaakxvd2pwNFp3NDJkQTJ6dngxTC9Sd2tmbVVQQ004ZHk1OHF4dVQ2M2JieTFuL2c1eS91d3E3TnFGWE9MV3ZtTlhBNzBVWnp4NCs5N1hXdTNWL0dJY3BkRjhRK25EenhvTy84WFZ3cjJKN0N1OEY1WHZLRmJWNXdwd0E5clphWnIwSTkvNmJYU21pRDA3TjJzYTFqTjJ2K2V0Uk1vYmV1S3RSNktqNStSRXl2ejMxamx4VlljK0JFQ3ZPTVc5bm0rR2V1WnE0cWgvYlFDd1piZXc0NVdSSWlmUzA1NGIyZGdtZnhiU0NGNVJWLzh6M05ISGZreGpIazNiMzRMU05CZlFJWTc3cDZKaURqUk9GaTBzaU5YbTI2SEsyNUQzTUhkMTRnWEVDUFhHc3h3RTFjSzVwQkM1WlU2cjlsRTZURXArM3hUa0J5SjFXcDdwQjlqUldCMHNJbjZoM081RDdkWFFEZXJuc3NiYnl6UlpaZXl1T2FTeHhuNVBhbThPa3o1YjNTcU8yUGswVWxDUWhKMnM2STF6ajJzNzdYU2xadWVTYS92RWF5OUJxQlZMaHFhZ3VibHNqSUMvOW1tdWZuQklZVnRacFl1RFA3YSt3OHQvMHorcUZ1dWVTNTFwT0NDbWJXK0JFZEJyTFh0QnB0elIySSt2VnhGdEI3N3B1bTZlek16N09ETE5HeWVWRjc2TFlpUnJPSDQwdWZFZEhndEpKQ2FEendzOU1DS0VQUEhzV1U3QnVQV3VJM2ZCWnBtTFVxZmt5RTRtYXpHR2pvenNITjY2Rm4zcHI1K21uc0JjTkR1NjRMaEp0eTFMRlQ0TlpDYUxzUEpBa2FnWmU3NktPbDlYMzlqNWVIOTQvZnE0dkNMVytHU3RwWW0xWStlLzdSejFONkJ3dmwzKzJBMGFXSTBIdTMxeHhSVExPMm1SdnlpTi9Nakx1TWU5M1lDeStmNjJmVFU3L2NkV0RaWjQyWG5XNGM4M1dzV2Z1d3MvczlTZi9Pck9vbmhiTE55aUJkN01HTC9SeXl0UFBtcGRreXV1KzBCc2ExVVFUL05WNitxSk16dmxHN1N2dDFvZnhNY1RpVTlPK2RTL29qSENsQzN1TTNnV1lQMlY3Z3NuZmpCT2FLVGxmdTBoNWhITmtpZ21RbXg4cDNsZDZZNDMzZWhUOEh1WmJDd2lkQW0zeE1jK1B6a3RqRWpaejQybjUvR0txamw1UzV5bVZqOGI5S2VuMTd6M211cC9hc29LeDh1ZnFtNHJxTDdmbTlhVWJDNGtkbFMwNTcvUWEydG8zbGNDZEsxQ1hzczN1VmlCUVp2YlR5T1M3c3R4R01uczNKVjBzcEdydGJXMU54a1NKUGxINC9VNTdvTGltRW5oUitDUHR3a3pQamF2K2RmOVg0alNMWjZCc0xkamNNWjFENHR6cmJMelZnSEdyOXJZYWJwMnYwRTdieHRreFI0MVArVDNYb0xUT0dWQzFtZk9MM2xvNmVuM1B6cjJjQ1dGeGJmamMxZXVMYVN5d2NPYkhuRDVwMXNOTnFaN3ordDZ0a25nQzZxR2NvOWRUVDl0czdrdWg0MWZKT1piaFFKWTNCek5yN2hYa0ZZbnZKUGR6cnVJcTFUWlBHK2VTd1hoTmpXZmFLYW85RlBydnhscnpJK3lUdUhqdW1FY2NveFk1bzlmUGZ1TzEwcWZ4alcwT0tzaFBvKzZzMVZIZ3JXNnhuVEJ2Wm8rMXJRUG42UXYrQ090QjViMlpTWjRRS2FLMW5XMk5GbFBkT0w4My9FODRsNFJwcDREUDgrdTJmdzdxRjNyQzFUdG42R0YrTU0xbjBIanY1OVhQemE3SU9rdldSeGF2bjllenoycmx2U1NsTS9xY2gvUHQ1L1MzRjh4WDI5MTBSWDdoSDAzczNEbG1TQ0w5a0ZMbUJHTFAveHJCVXdtbjVMU2pHa0ExR3lkWjIxdEV6MEhxdmdRU1VRYmhNL3M1M0NSK3BxOWxtcnFXSndIMFNRQzlod0NhT2I0WkVUUTlwaHM0M3k3VncwOHE2Sk1LK3FTQ1BxbWcvMkFxS0pLVDNqRENLODdXQ1prNEE3dGVoWXhqNkttUWdiNGtmdVJUQnNCTFdRdTlWWFozQ2FVeVBvYjRRUW1QcU1abDEyNjhUSzBCVlhMUXVIS2Ntak84d2kxbTg3clZ2cGlWbWFHU0h2d0ZML2FYNC9YM1lBYnp2VkMxTjM2aFZFdlc2YUVjSEt3U244bnA3a2xOK2hPcFNUZ25xRzlHYmVpcXA0MWR6Zkhzb05TeFgzT3RpU2YreWZ2WGxUSHNzd1NTN2xnTHZMYTJoVEdSOG5GT3VxbGduY1pyWjM1RHU2bnB4emIrTjluVEF6ZXFZNFU5VFpXY0dXcFltVFo0cC9xMjA5NEVEam5obWkyMW1QUkYxNlIyZjRaZDdxZUFYQS8xSjZtNFZlM015Q0ZjcVdabWVvbmsrbFAxeGdYUHVWR1pUU0pRVG43RnF5WEprcjVKWjR4YVFtYVZyVmR6eDdxaXNGeDBvQmhiVHpXcTVKMWtaN2lLMTAvbTMyRlh1NkhmTE83ZXVFRmtGUCtXcjUzMk9LRWZUWk14Si93T250ZG8xa1NHMG9NcUl0V29kZHBHUE0xYit6Q2p3N3RMODVXREtjL0dlUENSMTBGd29ZUkkrVFZXOXQ5SlFKV280dTR1M3VOWE11SlBHdk9UeHZ5a01UOXB6RThhODVQRy9LUXhQMm5NVHhyejk2c1Fjcng5VStmRkFwVlB1WndIVlNodFFMVk5QN2ZUQ0g3WTVnVFdMeHVxcWRmNWpmZnhrY2RnN3pxSjNUQi9RUjFKYUI1UjZDb2NMOUVYVXZCd2hiOXJkeFhvV2pOUFo4ZnkxNDVGUGp0N3JsL3VzNDVlSjllM2Q2dkRtYTNXajUvamZHSjBQcTJ5MkwrNFNEMGxRNmNzWEgvK1hJSnlRdDM1aStqSldOMHVSVTRXNC9PL2twb3NYc2NWTWZsS2FZQnpuTThiZnFaREQxWHlzMzFtRGlyekdaUDVpOCtYWFR1UVhSdk5lcWZocmVqbnJyb3h1UTlOdkVjY3h3Mlo1dzVyaEtnQTQvazBMeFovWGp2am1YdjBLNnRUTit0NWsydkdaODMzTTNoV25ZL0tyQnY3d25kNHEwNzc5Qk56QW13c0plZS85L0hGR3B3b0ZkNWxjaG1VcFBMQk9qaVRISGJTWFhYcGZpVjRCdC9qZnNYeWMwdHBaVld1a3hXbllITVM5SzMxTzBWV0FqVldqWnpQb2M3SXZMVTdiZTB3cFIxMGJueGtaMjBnYnBGNVJidVBBcjhoK3RzT3RvN1oybU9uM091KzArUTV2bXhDTkJDZG9hWVlPNkM2N0laazNjRjZsRkdqZENoS3l3V0Y1dGtGMWQwZ3RxM0J1cVB6ZWhENTd0OGR2YlgvL0dwT1RCOEVudDZhVDgzVFJvSnk5QWpDRlZVM283YWpJUFlEMGlXdUgwRDVXZEpPS05nSFAwMmpJbEFEOGdrWGhTcXc4akZ6Y1ZmOFUxSDlTRVYxMmJINWtSQnJnMFE1bWVUaXhXNVlxQS9HMnQ0eGphVVhIMmZzWEV0elRBVm5ONWpQOFNQRzMzV2VqVjV2aTZ3VlJ1d2dEVWJzbER5bmRRNHNMazNuZ0VwUmg4WXZzK0ZZNnpqbWFaZk1yOG1NN01jMGZ3QnhCdGJ2bERGVFVUK2NEa1hpc0xkdklDQko1ZHJ1LzJ6ZkRMK0ZsaXZYNGNUaU1kQzV5UkdaSkFrRk1qa2I2VFdSMGFWTHp1bThNeDdHQmZYWTA0TUE2UDdRRlp2TWQwWWJkTXhXN0pJeE9HZWRRSlFnb2JkVVo0eHVDRUMwaUNZWDljTGp6TWM2SU9wS2FCMk54QTlZZ3p6T2dCNkJIUlVxT2dMOXpLOE5VbEl4bWF2UDllTzVmanpYRDduMXc4dHg4c3FtSk50Qy92YU9QSHBCelFwcE1sZTA5b1BIZEROQ1RvaWRQWHJZM2RBYlQyck5YcVdtZlV3bSs0ZmtkTnZDZkMrb1hWeHFocVhPRGVVNzJxL2RrMFN5TnRBVXRITkhOd0pibmFXbzIwNGpPUytBMnpDdUliRmpPVWh5TFhJVlVjbDdINTB2ejM4MC90dlFYSjVTMUgwdFBZNGx1c2tsOVR3eWRPSTVXVXZKWjBpZnE1dWNkSDJoQWJ0OVBtYTFXOHhmOFZwdjl0eFU4ZmZjdVFhYWhjOHhPdmM4ZFZwL3JrNUwxcEhxUmtkeU9pZVFQai94ZGZMUytZZlBVZWIrODVxak81Z24xTTZpODlNZDFMaDhxcEo0Ziszd2d4Sjh1SWJoZ3J5Sm5XeEF3QXIzampVNEM5cnloSXliZFBLQkx0dURPaFU2QWZ5YUowUWlnYjY3QjJlMHVUWW5zUTk1eGdVMXljWFVRbjA4a3FCejlENXQrVFhjWGhsN1J6K0Z6bVVYZW5tU1ZTT0xnQzBRd1ZYK3MzUmVMdkQxMXRaVmkyTWpUdy8zWHZ4QThvY3VrS2ZQcGUvNVRTQTZDam5VbXVLYVhmSnVEMDZxanltSnJXMzFwSGpWVVQ3dG1Xc3dXaFdjVThPck9kaHJhRXV5anRqVjBmWVRZNDJBMFpYSS9nbGRoMnBZVEJUVjZaaDl3KzdZL3Jrajk0d2xkQzJVRHNtSjdmZlJ3WGwvbWhERCtRY3YybTFkdGJYa1hZa3JBN3RQNTRKclhoSE5wbDBtNW9HejJBNjZDTC9IdGVidjZyYUREaGhWTGJDL2hlajlWN251TUxvMVBkcys4S3hEKy95Mjk3Z0dsS0pHWmhCdnlzL0RESG9wN3AxVnBHMlN1ZVNFYm9TOVptNjFrOW83aStjVzB0c0V5cWYwdXVYQVBxNVVwdkpPU2pMbkZrN0ZmT2c3a2NrZmxDSllwWjU3YVpMVkpCM3prUGQ1OElINHl2UVBJL3IvdTBDYlpFUXJSemZJbVhZM05XdUJYMHhJTGZQY2dTcnhLZnVNOU83QkJTZlpsNkxQUEQrWUNzOHBJaDhQZjZkcElyYmMydnA0WXBibzdKRkx5Y3JQQmUwdXhtZ2VBUnZmL1hEOU5YZUFJbUlEZFMxaGxORE0rSytZSUhIVGFTT2hqekt0Wk8wc1VuSkJjNEkwdmdEcVQ5VmhvdlBVQjRxMzZvYnVhbGhJQ1hURVhsaWtHWStUdnEySHVOczh6UG1nTUgrZnMxOEo1d2k0bms0YmFkYlhGRkN0SXU1Um9PL0Ivc3lEQzFwRVNraHNqdzdrSE9kV1Irc2kxMGlSWXVtcHdjRTNUMUMvVC9jYWtiT1VFYnZ0RUhJcmFRTHRZRzJiTmRBQmRScGExMG01cGtGTm41SVhzVThPODFGSkR5c2xkTk05RnA2Qk5ta3VPVkV6MlMrUjFHT3JnOUJyandJN09vVi9JK2VIKzhiTEZhVW9VRnl6dGFmMGUzZ0d3alhNTUY5R3pwendmSmZZMDNVNmQvVFczSzBhTEorUkdrTzk0blBhQkxXQVN2QTVSdTJyTzJka1UxbFM2aFhkTVI2YzdaY0g3bFZaSk9udmVTOFpGS2RVbnpZakJ6VnFDYXRrVE9hSitQdVhHaDQrejZ1Z0QxR05DblgvV25iYXhsR0tNdDUwRG1tOTloRm9lM24wYk9BbU1QS3pmcXAxM3Byay9EM25wSE9CUTVIYVY1VGRpeld1WlZLOHllZitHaDl2M1IvR1lSYnVDeERmRnRQQ3FiTnVOMlI3aXFCQlpudEtxajhaLzAwZ2VKZHp1RkpsS0x5OFYrYjFnVzVZc2k0azkxSFhXYXlZY3AydzBkVnU1VVd0SFRyVDlXZFRjd1I5N21RdGhqRWxVdkZacllKK0Z0T1pYbEI1VjE3TTk3U1N0SHd0ZHRXUllxdmduQWI1Sms4M0ZsUFQyZGdYemdud2JEbFpmeFE2Wk4wR3ZTTVpKeU9STzBFMWNFcG9tN1dORy9sbjJ0Tk45YzdPeGpGUHk2SjZHUEtHaHVEc2dNNFFqT2ZSMnZxSlZneGNVY2d6OUNKakNkcW1xaEdRdGRmWHdhbU43SE5TZXpNbllvL1R6aEwyV0JNSnUveDhKcittNC8zU3RSMDEyTkZrNXBqSzBXOHZTNjdweldOL1VkaG5zM0dYZ3Q1L1dJTHdHeklLNzhhL0lQTCtwL2UyOGQvRDlNOEtlNlhLT3UzUTJLbzhTWjZ4Z1FUbkZtRU43VFV3ZGlQcmxkSHVLbVM5cHNUb3JVQ0VMbm9YdWIzVElvMGF2Nk5UbUdmcUxKM0FiUThrQ05lYTRVYm9UUExBL1J4L3QvU3podGdOOVRCcGw0UUxoZ2p0RzV0cmthdiszRHRXRUxpV3RuWEd0WVdyVmc0aTRicG9MbDMwSDUvN0gzWlJUbGFvemIyczB6M0lTbFp0Ym0wMWFwS0U2K1YvZS9IeVgrK05JRTJrTnJhNzFIL0hOZjk5dnZ4WG12WmUyVHhzenNpNThlMHluWVB5enR0SnpGdDAxajduYVJ4N2lkTlAzdS9BV1B4K3A2a2N1clNwQkY1RCtlMVk0VG1IajVCem5kZjlKa0MzYkNoc1R1NXM2L1ZXRFY3a0YwajNrbzlFblhweXRyM0ZRaEExcWx3VC9OVjZ1bDBtNTN5ajluWExuUlpqOFRDNmRTK1VPM2FwQzN1TTNpVzNyeXlUa1FhOUY5Q2JnVHJoNmxUL09TTnJOSjRqcFh1WkpmYVY0cDRybm0vRFhwYjMvSnBFMGd2eW1PZkhkSUpHZC9TMmZveHp2clNUNHIzNWFOaWZoSjZaeHpuK1A3VmxlWHZXbjZwdktxeS8zR0lmOGx3UHJqa2tkaVJyK1I3TytlaHF0aE5kemJ5cVFjNXo4ZWRYS01wbFhjRXVhdTZEUlZFZU82L1dyaUZUVTU3Z2pLek5oTmk5K1V3NEppblhyUnY5WDdNeGRkeWpaNkRzUFNZeUl0YUg1WXkxYUdwMXo4RGJNd2NITnhwc3NsMzFwRGhFQ3FWUVMrKzVoalVJbldhM1J2bXU3SDZSTHIzcU15WlQ0alJPYzA5MmREclk2bFpnWDcxc2N6Z0RpcTNPWmpiMk95NWQ5ZVhnUnZVS25MMnJuWm1qdGlxTzVRZWY0L3JXMVN0M3UvV1huR01aVGlCNWN6RDMzMHIxNXZiR3dqeW1heGJWRXdvOWRjM1pxRm43SUxHdUhSbGJxck9xa0wzZHF3NW5nemNhczBTdEJkbjdFdjBaT1R0Mks5ZXVLalFYcGpkbnJtNVVybDNpcjlnQ1F1NFBtQ2w3MTJ4VmJEVUl2WGkydXNrZHNiYkgzbHYvNVQ5R1dpUEllUU50bXZON1c4OThjcVprakZmR0hQaTQvTGt4VDl3TXhITjA0Z2pWYWUvcWpkbi8rMzhsYWRTYjlYWTMrLzI1OWNMOWR2ZjUreDlPb2o2NjFVSEZxWkxyWWVTRjdybTNTbVoyYjdVSndEZHhaZXpJWnpaV1FGcUJVZXRVdXdmZmV2MGhyZ1JYdno5L1plcFpPdEsxQlpEazFIb3NxaTE3WXkyaFY5TzNURHNUWmhPOWZ2WjFQM2Fzd1p2YmhnNUhPa0kxT05HTWMzNHZneng5ODc0WjU1eXNFcjU1Q3J6RmV1WWxuN2tRdjl0VEJ3ZlliWnFDNnNVa016OVI3OUgzdFVQZVA1NUdiZk0wSkRzaitaeWhXdC82cHJJWFNkeFp4T1pVSnlOMlE3OWZxQ1N3Ry9JTFZHaFBEOGhKNCtwekp4Yy96MWhSZHgxOWMzYlYydEMySUh1eFoxa3VzbUpjbnJDVGE3NGlVY3RldDFnSm9kM0FyT0pLM2xOcmwzZ244Zkd1T1RmdVE2d1lzT3Z5RjYzQWJXdHIrNlBKVmlna0tndVJnMXZWUW5mWkdvNE4renk1b2xIZmppYjR1S3R3MGdtTHZ2aS9UWlJXbjU2cTVsZFpvMXdWbmhaNGVwaHpVcFVtQ0d1VFppZ29VMmtXUEtINk1LSTZkQjFRMGphcmtwQlRpRWdLWnI2akIyZU9pa082Uzk3YzBTY1lHY1lwMzJPMXZpYy9ZeEdSbzlaSUZKWlFyaTJSSUhNS2ZCM0lPdURwU1FrRk5PT05YZXMzdlZUTVZvMmNOR2gzbCtLdTBsUnJsbzIvVFJWVzhPUnUxaUwzdko1TjI2T0sxKzcvNk1YMTFkUWFKbnVCT2ppNHBxSzRVVmo1SE5lcDJqT2MrOWJvNEszNkIwYzNWTWM4SGp3MVhQWE1WbXlyQVlsdUZuN2JpSjF4UGZEMDVZNCtpejJOSHZhdU9WeUlPMkZaV25CVzk1Y3NaUURXWGxwTlQzeUhlWVZCSEFlSlAybXIyNW9vUTlHUGlJMGJOall1UEhzTHFPUlljZGk0a1JNSzFaZllWU3VNcHJ0M0tMMkFSKzU2U0N0OHh0dzF3d3FPMlpiaUlMV200dDcrempmYnJQSEtobStoRXVDMitrN3J1bk90MExQd0w2YVVVNDlXQmRTME55TEQvTk9GbmtTQ045YWEvRk5yTzRrakxrOWdsQVNHRWR5OGpLK2Q4UUdkcWtLVzBMRUdrRFcrcEhUa2t3RWt5SkI2YStsV3RjcURLQjN3V1p3NHlEeTJTT3lDNm90YkhsNUNWVnJNd1Bsbk1aUFNRZlU3MEc4K1RHUGo2dUhaZ2JWbHRyM3hQWkIxek12Q3Myd2tKZnV5N295ZHE5TEticXh0L01aWGFSdkY1TmwvRktsVi95cWhkVVRlQzh5SGlWN2ZUczFCTFdkY2NwTDdpSFp0UDRJY05ycW1YYzlzU3p1NjJCa2xLcktFRHFqd3pLNmQ3TEZBUmpmRGxSZTFLdGpGOFpQczF3ZGFGVS9SNFRzdDlFOWkzZVc5aGdhVU1qSStmWmFoeVZaR0pnUmFIVHJUZ1FwS3FTbGtIaDBUQWhwVGx4bTdleWxpK2MvNWRkZHBkVkh0K0FVdk9DR3pLVjlaRWJLaGJMMnl5Yk83V0I4dnVrWkN0ejBJZlhMYWo3NU0xazBSb3NvU0JjVy9UV2l0ellSWUJPOFd4NXo0TzloOWoxa1JHYklPcnJHNzhIT3NLVjYwekZ2N2tIakFNc3YvQ0ZwaGNlVzFOOVlLU1YreVdXeEcyQ21SeFdia09LelNSK0hLUnhMWkJaV1haY0hnM1RGNjFKbDNKR2JUYlRlT1dqdWc2aWJjczMyZnJoVWlCZTBoM2J1SnE1VlJsckRadmFUZzNlaXlBd0x5MUJ3RVhud1BlYlVKWGFpZHR3NHF0RnJkMEdIT1FraXdMbGFCbHVxZ0ExWFF4cldNM2EvNWErM1hjSjJ2Qm9vWWxib3BNKzdoZk9pb2w5bk9jbkhJOVhoRWl2UVY4VGx4V0ZoNU1mTVg1T3NUZG9YRjJzR1pTVlM0RWxyTEhueVJ6Um82SWlCQk0wVG5CT05XcGJ3TS9iNlNxMEs4MFJXZXJ5UVpQb1p5QlRuTjdvWTg5NUx6bzFETitDRjhOc1ltU3VoUnRiaEFoVVlhRHBEYlVRRTkxY1BZYVNoSDIrcFdvTHVVZDFTU1dQeVdTd3dTMjhuNFp3NVpxRElZa3JIQlhhMDZ6YkJvZjZKVkFWREdRejRCU0R0QTBrZTFwVzJlemxJK3hRV0trd3hGQ1o3UnlUbDhyQ2hNdWRVelVRbm9uZE5aKzl1ZEdkUnI4azZhc05nMWplNTlrNW1uaGorY3NYYUUzRnJpNkxhbjZrZE96eTE0dGhzdmZqMk4xR1daT1hNYVBNUVR1clNIYVJGcFZQUXhwU1R1cFBvMitIZzlmcGhJNU8xL2FPMXBrWktTVWpzNUhWWDBJVDAzZDc4TVJwZGVyODI0NXB0bldBTit2My9VM1krSlA3SE01Yis2RFc5VFRDQTMzbHk5ZFM1THY1cGNrS3FUUFE1ZHhIZ09pT2J6dXlLTm1zd2o4cDN4eXorQm9DRVZjNUc0UmVhOFdLVE1LWmZ6UUZVUkV2MFpRZmQxZmVFRWNpTy9zZHp5R0t3UmJQd0d6VjlRMXlDYVJ4UzdyRGVYdnUzMDcyNDQ1K1RNOWN0OVZoOGRIRVlhMWdjSHI3M0VNMU9tdjNJdVlYSW51S3k4MzZkNGtpQktGcTQveGVQbERnTCtrM3I4cEI0L3FjZFA2dkdUZXZ5a0hqK3B4MDlxNlpOYStxU1dQcW5IVCtyeGMvMTRyaDlQNnZHVGV2eWtIaitweDAvcThaTjYvS1FlUDZuSFQrcnhrM3I4cEI0L3FjZFA2dkdUZXZ5a0hqK3B4MC9xOFpONi9LUWVQNm5IVCtyeGszcjhwQjQvcWNkUDZ2R1RldnlrSGorcHgwL3E4Wk42L0tRZVA2bkhUK3J4azNyOHBCNC9xY2RQNnZHVGV2eWtIaitweDAvcThaTjYvS1FlUDZuSFQrcHhPZXJ4NzA5L3ZwMnZ0cnZwaXZ6VFA1cDVIRHZtYU9PcFNVN1RpMnVDRHF1V2NJakh0WTE3M0VET0RKNjE3c2R1MVRqK1N1bTJMbjkvemZzZDJQdXh5WncyL1lNWGlURjNaZlladFVKeVQ3NUo4K1U2ZldhVXF6Tk8yQlgwMzJGZDZvRUdDT0tLMGNhckpQZVJ3VHErdmw4NkY2Q0dWRFcydHRYNUFacHdQVHhQVTkrcG5XMjFEdXNJMUsrdHdkRTJCeGlqSmd4WWVwK1ZLNjA0NUdtdDdodHlPV29pNi9tL25scmZUOGc3Zmx2UGVpdVczNm1sV0RWdW1tZk0zdC9BVlFXV1dzYmVtL01kdUJkZWYrN3c0dWVsK2NudU5jdVlYek5iMzBwZmQycmRRUzRDUDk5Ymc0cHRLa2YrbVpSWDFHbmU1Q2xEL1k0eXJ0bDFxWDJ6dGZYMElHQjVSTytLWXd4YXVmM1EwTHJHWXZCQldiK3A5ZnU2aC94cS9MSllDOGNzN2ZHOXJLdm1uazMxOVBvandRVzluY2R2dG9iajVIT0FiekUxYTV3WDVqT05xOGdYRm12b1luMktybEdDNXBmMlNSWHdhdHVEdFZzMXRnNXFIOG5QS3JUM20vT0cyWHZBdm5PNkorb2tOaGhVYUt5SExJdTJFN2h0SSt4aFB2MDJVODFha25NQmFNNDZiV01QUGZHcXY1OWFHekd2LzcvSXAwMllTVGZ5Uy9reFRwWldVcHFCRGVzczF1Q2IvRHZZODA2UGc2UVdQMWthSDBaRFpEMnh1Z2p2b1JPWnlMZnpOTWhnQU4wdzFtUEN2Uk1aTVo0ZCsweXZnR2M3czdiMDlQckdYZkVhNkhaSzlpTVNFNWpkSGZTMllCNHhwREh0NFRiRG12TUQ1czVZVXp6SWIyVDB6VGN2YzhFM3gvdUE1cTcyVHZUelIwY1BLbjViTy8rYS96dzRhbGpwUmRzWEw2NXQzTGkrY0ZWbDU1TjRvTDA4VUIzOHhsNFp3QWJvcWFQUWo0eHRyenJZT0xFU2VORmdQYlZHb1YwZEtWNDBPZGlXdHVtUjg4TEtRY2EwV2p2M0ltWFpxWkwxMVRqM1RMS25qa3B6c1YzVHFOZ1FyelovWlA1dFJyNFNjbkczV1J1Y3BmTlpyVWl3T0hBZG5XQnViNU13TEl3emFGM1RHcC9neHJwN1BhY2w5TXcweC9UakVWellJZVc4cEh1SmpKZXBOY0FhNkUwK1dsTG5FVmtHM1dwZjRFWjB5SGxwUzJ1UEE4Y010MU5yRU1MYTBqaGVmdy9tUi9MeU9qUnY4akpEQmxFTitwTXdkOGg2WWNQS3MwL3B6KzFUY3E2NXd0bmprbkxkZnMyMXBtT2VRaityRDYxVXpaOTlWa2hpUHRyTHpYazE1N1RHaXpNZU1mK1I2Zy9YZGxQVGo1RVhEM3Q2UU03OVU1Mk1zVlF1ZVdaZ0gva1l0VWN2Vzhvc0plTlRaWE9vTUZkTGVWaklncHl3M0VYRnJXcG54cHJpR2dRek04K1FtN3Z1alF1ZWM2UEMrK0Mva01kSmNyaHYwdm1ybHNCcFl1dlYzTUVZOUZZTjVRWUw3SXZzblBZZ3RLdmQwRy9ld1JCdHBmNldyNTMybURHUGg0eDFSc2FjOER0NFBxTjVxUUlkUVJDdy9XU3FHclZPMjRpbmVXc2Y1c0xZOSsvL3o3RFowKy94QzR4MnpuZVQzbGMvT0JjUHpnblIxUFFWTDhuREpneHptb2U4WU9jQlA1VEVyOWxyUmJoeW96cTVmMlRhMEwyYU1xNFNYaDdXejc3Syt0NElmT0tTdFRneFY1UEVRV1J0c21HYzFpT0JRWHhtUGNrODNpcW9uNUMxdWsrWnJQMDVlaVZNSW1NNVJiN1VrYXo1dG9UbTZrTDdkdTRYOGI5MXhpdGUxdkxuazZDUkc2NGYwbmNuRVlkY2owZk15UUpEMnNhZXhTc1dDTTFCSk9zVDU3TFhveUp0UzVyWC9USWJvbTRaOU5KVGEzak5WSmF2d1Y3RVZNTmpPZGI2UlY3M0c5YWlUa003UU80aENwZWw1MGNlQ3c4Lyt3L2hzeWx6MDRnZEZabm1YQU9Lbml5Sjd2T2VXbVdENm9JU1h2SUN0QUFOLzh6T3p1VGRqZ3YzSjJUV01yNG05a2dnZDR2eWFRSzMzWDhNaytFbTF4TFA2T1FjM3JPNGhteUhtdnJSK2RkY3EzZ3JJeXhtMkpiZSs5bmZDVFZqNStDMmpaM0QyYjFhbU5ZbjM4TnliN1ducGVaTVUzMUlmZmcraG1nMmw5TUNyeS9RMUhmYWc4MG45SEFZaXluVXQxK1YvcHMybUVJdC9QWFViL3Fib2o3U2k1cFA0T3VEdFdQMTExMmw1dmJIb0FIRE05UThjSHNoNHh4dk4zOG91OEZJR2ZsVHNiNXpXd09aWWhQZnk3MGVxcWZBRTduRmJkRURqWHZMcmJ3NE9SZVJuNVB2L0dmNFVrakZYRG02bjlSNXNZQnhXQzduUWZtTW04UkR4bGgyR2dINDAxQnVZSGlMUi9vK1B2SVk3QjBZdzVpL1NOZ0E0VG5OMGtKbXQ2anZlRWNQQU1WZDlXZU9lVG83bHI5MkxQTFoyWFA5Y3A5MTlEcTVQdFF5cS9Yakp6MHozZXQvVTZSdEttSkg5a1R1N3V2OUhqbjBkekxQa0ludkdLeXJTOXM4SGR6b0lUbUVDUm5USGVBVmM3NWt5UDB6THZaVjBlT0xlNkRTZURTSlRRZGo1dVdCL1NENThaSXR3L0dVaWFlS09OWXl6NjVSdVl5ci82ZDUxU3hQNE01Ulp5N1VTRlA4YWhoZjQ4UmpCZXZiT1J4cmtkKzhnbnZkZEJwMjFLRmNhL3k4MS9vZjQ5ZlZ4Zk5DL25NanpZOW03L2M5WXh6K3AzMmNkVXlSR2MzUHBIdlJkK2FDUVgzemR6cHZsZm90bjVVTExRZHl1Qm12UGRFem45blBxSmJpUFhzdmZsMWRYRE5aMHpkdy95bis5MnRBbmxOWHhjL3R4aDdjcjhnSnAydnJwbnVVWTVTTDY2cjRub1dmN3oycXAvdDRNTE5jK0k1YjNISkIxM2pKTGsrMElCSTEwZyttWTVpd3Z0ZEVhNXowcEYzV0daSTg1MzMxQmVvTDU4am44L0xXVm8yeHd6ay91MzNyZkpqaVVTMWN0YlluWndLbzM3SjhXME03dW1wSSt3NS9icG5IRTNES3JOR2E1VXR0YXlqR25RdFhOd0tzRnh2SDNsejdnK1Zsc3RkWjZHMENuWnNYUVQ1NDdwZ09XMmRDeUM5SFNhemdOTWdZK1VuVzhJVVh0YzdUaHJaZ1BxVGt1NmV4RnJpcjVWZnpNd3ZiMGdJN0NyZFRxNWgxOHdndUdOV0VZKzZnb0k4SithQzhqa21lR2ZTUHdmbXdIWWErd0ZySTU0SVVhK2ZLc3hpS1dRSlBIZm9EZGVqdHNtTXpxWWtnWi85Mi9qU1ZBNG1NMEduM3QrajVsdWh1Q3M2UE1KL3ptVktTNCs5NkRXVHJ5dGd4bmRDTEROVFZpUDJsY2NwZlc2d1JKTjVqNVZoTiswNnpPUnZyeGhicXMzUitwV3NINFA4TWZSdVRwSWI2WUtZVzZ1SWV6NDJTODNpNys3UGJ4dVpiR01OeWZXRXNIZ01kakJ6SFNwTHJJT1VWSnJzbWNpYjN3M09lM2twYjIxRFhnLzFXOEh4bGVpMGo4S0xUeHJFNnJIK0tjamVDd0k4bTFFTmlkRUQ5Y2NxbmR0dHBvLzhzTzhkQkQvaWN4QTlRbzk2U3ozQnhiNGU4TG1mVEZqSENyTUZ6L1hpdUg4LzFRM2I5YUhkRFo3RXV6WllXempuMytEY1czU2Y1M0N2R3ZWdnRjRjBTcjYzeXM4Y1Jla0xHbGZEWHFGSC9OWndvcmQ1RHZBVEp2R1B6dmNnenM3VmsvZDYyZVJyS25SdktqKzJiT3JlRVIwNWkwS01YYTZGdER0WXBWam5vWWxtdE1kSEZlcEdoVXY1dGtSY0xlZThraGs2Zi81akhnMFU5NUlwNjFxWEhzVVFQdnVSN2xHSTZrNy9YdzcxemxqNVhOeGdmbk5kcGM4L0hyTTVFYTd4RldpU3FUU0hQRkhqR3F5WDFVZnVxTDFYeG12dVAwcURvWDlXZVNQcDQzZWpqdnNnSnBNNVBmSjFjWGZnbEpYT1VlU2JsK0YyL0pLelRvdlBUSGF5OWZCWlY2djVxRThvOVN1cXVhVjRwYXVpQUc3WnhJK05NZVNTWFBHSGUvemcxYTVGYjdlNXMxaFB6dGs0NFRnS3oySTBNOElPeG85WVpudkV3dnlab3F5Rmxad09YSThkblhqYjNRejYzcTdqUmFPdVlvOHZlL2RMOHIyRVdOM3llYUhmODVHZXB2Snh0alFKWHIwdkVSdHJHWGZVZnlVdFpDTHp1OHZjc2NEQ0YyR0x2bThvYzNyRnFKL1BDNmd2NkdGNnJMZlord1RrR2MrcHFEczZQTTRmRU1lYWc0cmF4TG1oYmpFbGxVSzN1WUNQQllhVmpkb2c2b3JkK0xQbU1pLzNVS1ZPVGMrNFhkekhWT1N0Y2VNNVZ0OXI5N2VyMXdHRk1kRm9EdGMwWFVUTmVkTy9ITWpFUGFOcE0wQ0Y4aTlmUDM5V2pTTlNpL3BPOGloZ1RuSjV0SDNmV1lYeTllN3dXU3JFMk16aEJINlhuWVQrRCtZcDdwd3FNVWpLWFZNZXNnVzRUbU5EaTNsbWNSMERtbmNCR2xWKzNZQi9mK2ZrTXBQSmM3a1IzOU1CM0lwTS9LTFdQcFo1N2FmNVhLeDN6b09iQTN6dm1rUHR1MC84L2g5NDNwdmVMUmlHY2FjMXdENXpZQjU0WGdjWFJYc28rbzdtcjFzRi90K2d6UGZXeExIM2VRelI1K0R0TmM4UWwxOWJIYzhZRVA1VGordTVjVUcrY0hxTjUzSEQ2N3QrL3B2RXM0bHhRdmdCanEyYkdmOFc1MTV2K0pBbXpGYnhPYkRQY2V5bTJNUFN3Z2JiRXRnWkg2Tk1GVFR2R3hMN1ZqUjJ6Vmlsa0t5Yk1WaEpuQXdONmttaUpIdUlKOURDL2lNTDhmYzUrSmZneHdmV1FtTTlVd2h2czFKa3Y3bEhBRUhWaVY2M01YTFVXQ2x6SlZEK1dOUHN6NmVPZVgvQzN5VmtxOUtKVGpmWTRwc1lBK0lDcXhySTNmNTJOVFZ2MG1vT2FQdFVhYjdFM0MvSlJ6R2M4NUZ4ejNHUGhHUXdOclp0d1NQbCtpVDMzNW1EaFdGckZOcnZiTWo0L2Y3VmZ4bjNqNVlydHRQWk5oWnpQd1RNQW4wRnlEZWhSUVRWVmtVZStrOHpOTFREU283ckM4aG1wTVZUa0Y5UjRuUms0LzZEdkhoaXo0Q3NMTENScHZ1d1ZFM1BocWI4ZXlHTE40bTkvejN2SllGL04wNzN3T0hkZTkwTHZOWmtuNHU5ZmFuaVNlYTYyeUh3TS9RWjZwamtOVGZGMEtUYTdUczdLZ3FadkM0ekNQT1k0YURZWkwzdTAvUnkvbnZyejQ4eGVNVDc4NjU2eGJudVJ1SzhNM005V1paL0pQZ2RkL25KNzYvNHdEak53WDhENHRqaGZnSDJrNVBuaW5wTDRZL0k5aGE2Qm9iRGZpSDBGcFh6QkJqTHM0b2oxUEwwKzBrTk0xcnZsTGxZOWl4WFRYaDFONlBsMnF0M0FOY0hQYjlIUnd5WHlLeHlvS1Y5NENiQmFCZjBzaC9QNVJNNHU5TGpUUGEya3g4RFFpK3BMM3h3Z04wSzFzYWF0aHRIVTdLZFp2bTFrSTFCbTlkSXhuUTJKUFJ3cmdIRUNYbklKaDN2dmtIWGJiTzNKbXVMRjJCOUhZNHhvYXBMOTcxajREREYzNnE4ZEMvdzBXRjhMN1FlaWVqZTFUdTUzNlNEYklPam92bUpiWk8wZGdiOGQyZWZrOW1iR0VaK2svVGowNWt6a0V2UHpXU3k5cHRQN3hiVWRlNVBJNXhvN3J6MnFsVnpUVC8yM1RxV0lEejQxYTJJUFRna3VjbzJ6aTYzeEJjYzRQdjZ3eHB2MHo1U2l2b3l5bWpnYVc1WFhLVEQ5cXVoM0k4UlBSNHpkeUhyVkdzVytPZGwybXNqWjdqVVNqbmFoVDBGdXo0TEE4QTdoTythRmVhWkdWN2ZOMDFtR0MyNllOZlJ6ZWVEWk03ZTNJZnRaUSt5R2UwcmFXOEtkcDduNHVFZUNSOEdoRnhrdnRxa2NYWDJ5dDlYNnJsY3BZc0hrOUJlZDgvdktMbXR6NzYxMGoxRldiZTY5ZGR4TGNzRTM3L09mbXovaTJUck44VmJjM2tUODc1OTdhN3plL0tHa0dQbisrL2hSYzBiT3c3QTN6dlJieXZ1YjNSVi9MT09zVGZhbTNOK2hjVTNlNzhCWS9CUDh1WEtZM0R2YmV0MU5WYU9XdmY3a1grZFYzNGg1Mm5qVjRZN25HOHpXOFRhdkpPbm5rbWZTcG5UcW0xdTlZYmMwcW9rbStLdjE5REk1NTF1MXIxdWV2aENMYjI1eGZCaFQ2MUlYOWlDOUMvUlJsT3lyQktaZ3FqOUxEUTRkdlY2bHZpNHBMbUd1dHFWNFg5a0pMSWlDMzhOOGE5NzN5ZlRHbGUxRHB6cEJZendaL25nTUUxcmVmL0xPZlBSbEgrU0RXTlpQYlZuQldQbFQ5VTJGOVpjYjgxckk5Y0NhUTJKSHNwYTdFVG5ub3hkY3p4Szg0Tm9EaFp6bnZPeCtHaGxtVVVrdnRjdWF1MTJVeDg2dHRYdDZRTWFFTkdkbWdyL1BPZWRUYThQN2sxTmVaZkYxL3hkanpMQXpVUFllMHcyZGlQVmhUV1pPRk1aZUZYcFVGNjVhVzB6TmJDOUNxZDVleXU2VzNuTmJ4dGt4UjQzUHNiYWxQZFo0djhEa3JyRnpyK2pQVHJYaDNhMnJEbjR6UFRpY3piUDFmMmZmSEt3N2V1dU0yc3I2dnFmV0RqNmN2ZXR4Ui9jRFh6ZXF0clU4dVBwcGwzWC9VMnNVdXJtc3FYSnpMTXMvSlc4TzV2MWJ1UjdiTkwvQkYvU0VLWlpEYy9SckVtdGIyK3lHYmdQSG5VLzI5dXFnMG5rYkhtbk1FdGpWVVNqb3o4alpNZmJiTjFpaG1Bc0xPdm9waERQeXhiUDJWc1lXeGhqdHhSUnlmMUR6djJSQnNITjE0aUdrL0x2Zk9KNS90WlcwUnJEaFVlWUVaZDZhd3grZE5wd3AzeTg1SVJjL1YreFZ3bFVSNDFqdW96WFgvdjJmNGZxYTliMzdqRGJoZEhmQitHWS8vVCtDK2E0NGNFUnRWUnd6aGZwT2ZtNzE5d0tDZXo4MWY3NG42RTV0NVVWMXhRUEpuckh6OUZNQVEzdTFDUnl6VnZGV3hvNWNCM20xRk05R3B5ZkZ6czYxQ2YrZVNmTDk5SGRneVJuVDFuNGorZnd1VDcxTzRMaEJoNEsyOWEwdWxRL3kzeFZ4V216SXJOMXFGMXVSaytWaTEybHZLdFBoTGVRM1dWYkljWElVL2tYWWIzS00yUXYzTkhaTWU1K1c0dkQzbVR6UEx5QzY2ZGI0ZmlHRFlsdmdlOEdXcyt2b203T3Ixb2EyQlNrOEljM1BXd3l2UHZ1RElhMk82Nkp0L09yenhWSUliUWZtSlZjWVU0TGxGUHUrNFMzTWVLcGs4TDBJYzNZZC9xSVZ1RzF0Ylg4MDJmaEVuTFlRdnBIanFidHNEY2VHZlo1Y29jZHZoblEzNXhXRXdoRnVCZlpZK0oxeFl2T0E5bFAxcU5QV0FnL0dOZnorSldZYzB0MFVwWERtRnAzV1FISGJXQ1lVRUdYdnN0SkIyOUkyZWNkcjJiSWFZTmdUNlN4TjNmUHJWTmtSWEVTSXM5SU93OWw1a1FFMi9jeGlGcXorekJkK1gwVkk2aVNsanRobGI4WENPSTRVUHlNbXZuVVdTazZ3em5qUVZsYmpXQVdhcHNkVyt3eHM0aWVrQ0xBbHpUZHIwRGJ2cUxYTko3VGNjNlRZL3lDQ1d0aStzOUVsdDQ4UldTMXIwcGg3K0h0V0JtZmZrWlJGaEhFZ1dOR09SOFpnSXVMYzJMaGhZK1BDbnZubUVXbUNwZDZZbGNDblppMmlKUjhvb1hoUmZVZS9qOHhaUkM0MDJISGp0S0ZsU2NXT2xJM2Y3bE81cDNHbVdJYWIzemxVVzN0ZWpta2JSNUF2WkVnR3grYkxyTkNlc29uWUY1RHduOWV6YVh0VThkcjlINzI0dnBwYXd5UUdVZ2NIMTFRVU53b3JuK1A2QXVYSjRkekh0b2lEb3h1cVl4NFBuaHF1ZW1ZcnR0Vmc0ME9LeVlpZGNUM3c5T1VPeGh2WVJtTjg1WnJEQmJYajNZRUV1RjBhZlg4UmE1VTVhbXVKM1VtUlhkS3R1TVc0VEUxcVFhZVZ4Qm5Kc1dwMHBxMVlSeWp4bVFaWkUyNmd5U1FrMmVuMXZNU3h0eFdUdlkzYUJaMGRhemp6MGo4VDVRYmluckowek1IV3RycGhadXIxamxZVjhYb2dmZHBHK1g3eWZEcnNHQk4rNnEwRjJJenI5VDNGc3FDTlEyN3JDRHg3L0wwSnlLQWVJZ25qQ0xvV3JzWGZJaUZwTWp6WHlLUTJ6bVF0QVlzdndWS1N0eTVET2hCUWpiU05HY3ZaT3F3OSt1Z0FiWWF3WGlCaXJUZlh1cUlFeTBjSkNVOWZnd3l4b1VWVUhoUzUxWTVNeWZ0QXJhMlpQS0ZJd254VnpxQnJiZXhIRTdJL1lkbHdybUFadXQxUEh4bHoyckYvbFN0TkY3VExsYmVoTGxYS3hEMnF0SlREb0hzYjNmTzJaSS8yQUYrTTdmNmZZKzE5VXFuL29uSHJYL0V1eExsMzUvM1JNWXhTZWg3MzBUa2g3cTBMdDIyY2ZRazVJM24zazdSOVFlSDdkTTF3WC9adlpDMFN4RlloSndwWEgyYnJPRmFOMnFUSWVqTTdSdW81VmdnMm5LbDlTZCtGbjl3Nmd5T2dEaDYyR1VWVDB4L1kxdXRlcHJXLzdMM1JHQy84L0pEOFhmck1SZm1JekhYZDAxNVR2a1hvTDd5K01tMUdlVmhyaHM3bkdNaVJlSFlSMjM3SWVVbjZtVENzOVRUUGt1V1J6NlVFMm9IbkFsU2pKbk5OclAycERPcENCcjJjUWpzMVVjYjhoYm5PTUNjNnJNdXRidWpNRTF2c2p0N2tjY0hsdVZmdXZjRDZnR3NHMlBIaDU5ek9DVHlxelZBdWgvQXc3QWhlbzVpcmsvNnVhMm5ENXVPamd2bXNLL3dwbGF6M0dpQTNnaEtDWFIxdHU5VittZmwxL29SY3hneFFNeDY1WHNIYTAxZkRyYU1QQWk4YWJqdnR3WFpxMGxZMDNkbTQ3UkdKeldwMC95N3puZXpkeTgvbGt2SFNWOW92eXlKdi9zdzk0bnA4WU9sSDJKZWhEWWJub3VhYVJkNGxTcC9EU2cvWDB6THZTc0ErQVFZS2N1OGdjVFZyUzNLbTZrVjRWdXMxdExOYjdjSy8yYXRsYW4rUmZvNU02b29scmYxekQ3eTVCODZtcHMwc2Zxa2Q1SkRoTnJFVlJ6K203czA3cnFXZmYwZkhOaDVmRFl2bGlGOWZKNFhuWW56UWZlYmdMYjQ2SnlqaTI2QnJKcXhacDQxcmhqUjJ4YjJISWQvTGpFOXFXNHk1YlBFWnh3enZJdVRWZFllMnFJVlJSNi9oM09TMngvTFA5cTc0bU5zUWpCYlRwdkVDNTYvcVFNSWlRT0laNjFqT0hWa0I1RUZwYlZNNE85SVdQR28zWGViNU12c24vdDZTbUd3SHRVUDJuSzkrampMNDRhVFdMRzUzdmhNTDk2aDh6QzJNL0ppWDY4OThIc3dUV2F1THRwUWJHTCtwNTBOdDFOWDZIakI2cXo1dlArZzEyRG50U05kVnNGbmxPRmtwcTZ2c2xscW82ZEwxN2JkakxXbWJRbDVONGJ2R2VXSmI2bGpMSC9jOC8xdnJPbGg3SlhJMDluN2dYZ1ZrengzWFNlK1g3dHVJRzBHc003WlR2dHozbVhmdWd4ZnJQeDhmWmRlSlI4K0p5K3U1cUorUXRZYThpNVVYcy9FSWJXTHJxZlVLYTdzOXhydzB0RUt3T1hIblBYVWFtbW1icDQzVFNLT2JBT25VRFBlOWh2YkxyWTY2N3Z3NEcxbkJ4c09ZaWV6SlRWYzF6aDlSdllJL0w3czJmVEdXdlpWRGs4RStQckFGTEQ5WFNiSHBzRGFoWEIxcnJxeTlLTEZZN2pTVFhIVWlCWVUxc1FzWXFUbC9CL2RmMDJWcjFhb2JmSTYxblE5N1dqZUVmWHl1aEs2bFZUN0hMNndGT1lYcGh2dHBjdnNSY2wyWFkyQjc5M3dRYzVhSUZJdWhuU3FSZi9Gcm8yMVg3QjQyTUUrby9aalQwSmEraFhWTld1TWs2L2xxYXZidmZuWm9peldCYzZTdHp1NGQ1M2Z2eFYrTFJlL0FIa2o4cjZnVmdveGgxd3dYNVdPa3NybXFLN1JQZU1jOTdjUnhYdjZhUzJCOTdwQmc1bi8zYkRldEduUEg2dTZoMWhrckVLZjJMTjRxVTNGVlpXT1hPaXRoSFB5aHQrYU9lU29kVjE5cXYwcGhlUis4OXo5a3o3NTRIbHcyYnJhT3VLYnZ5SDY5cGV0K3ZkUFdncW5WUGZmbW10WnBEelp1NUcrZHNmWnZFbmYxNkJyOG56R3piK0pucHo3RVllM3k2eFJlQjhpdFQ3NFpralUwUk92M254UXpjR0p4OXNHWjN6NDc5UnBhZGFyWHp5em01WFZTcXovclJDVFc3bXhsVU5VM2M2T3BQZTExUGpaZjVqMXExWkN4TDRsSWxJTWJuV3FkUnBmV3N6cjdUb3ZwcjRRekJNUDROMXUvUmxrVzlZL01UWDk1N3Q5b1V6TmJ4N3ZtN1IzNS9WVGVXTFlta09nRDN5WFhZZ25NV29uMnYvUVpBeXgybmpYQVp3M3dXUVA4cDlZQTVkY0ZPZnhqRWRKUjh2dWdYWjFxdVVBWFkvOWw3Y3A1OTNOdnU3SlhOYzRlbWEveVZsd2ZQdUJrYXFqL3RUUUZjMmdNcFZVN3V1UWNEUFlZd2NHSHZGNWlTMmlidFJyZlB4c0Z0bjk2OStDcXA5QTJiMnA3a3o0T0k2ZE5NMDgvYmtCdE9JWEhKN0Zlb212OHN1VjVzZmFxVEYxUXZpMVRYS3RLV2lXSjlxS0pSU3BGcEdFTW0xb3J5MktEWk8xZGk5ZXcvTFdvZUg3bnJ5T1YyVVZmU21rZGJRa2J2cHM5RFdVcytkeDUvdk12amsyMGdObm95V01MV2tkUFAyMFlhczV2ZHhWeVBWZzNnbHdZK2ZjYXRYczUrK1pnNFpqR01ydTJJWWZ3VExXa1pxTHN5K3R2aHlJaUtZVjZHcUc5VDdzUEZ2OVVjeHRBcnhqVmYxQk1EVVdDNWRvYmkrOE5MWDJicmVGNHJJMlRGdkRzK1NNZlkyWmlRcjRGa1pXRmhVelZIaXhBa0NHKzhBcnJrOFpka1RIbHJMb0hkNHg2QU5abmhYWk1yYjFiQll4VWNSelZZamFEQWdhcTdTTldFYzZqeHQ3UmpkaHRoN2cvcGNjQVJ3OTNHbHJYWWZnNXRHRSsrQTJOYWtDUDhGbnVYRk9ndjQ0aDdoRlZLV0loQWNuSnp0dDBYd1NkTVNBSDFVSG90YkVOdlJCZkZOVmoxMnhWZnMwQlRSSDJySHdFVEhrc2NXS0graTNqaGZXWmpXazlrTGJpVTEwcnR1S0xPTWMwU2sxQXA3Ym1vQTJodUlXU3lEVEVlR0tQRWJRZHUzT1dlK2I3VTVGTytNSW12eDhQenZiTEE1R1pKVkVDWDN3dldXakNpN29WekowOFJLS0lxMG5QODZxTnRwK1ZqdDROUUwvZk5vN0YydmpYV2FmcElHcWE3M05IMEpIMElvV3N6MmhSSHFXZUVkYnpxMGJzUVgvTnFkWjVhOGE5aGpiMzJiVUp2WStwZlVYWnZWampXdGF6aDgvOU5UN2V1ajh5bmlIdUpmdUNrK3BYelh4WHFGZURIQjN1S1lLVlA5dFRMaEcvS1oxR2lmVmk0NjZHNnVDMVdOODlOUlhGL1ZqUCtwTFlVZWpyTS8ycjF2ckx1TTYyQnNYNnhWSVd3RmNZeUpTV0FDMHc2aXN2YXUxY3NQSHNwMjN2RUYrK3NkV1cyQXZIUHd2Mi9Hc2s1OHFMK1o0bTdIc1M0N2lseGE0NlVtd1Zlb3hJSEFBOVYxUFQyZGp4SmI0WStzREkrYTJHZVltUXhCN2haNXVNRTdBWFRPcG9jQ1pUUXR1c2JkeklQeWVJU2JMR1VhMWxZYzZTNW1yVklLUzlLNVVFcDJnd0RSMVlwWkJuNkFGU3VUbHpxa1pBMWw1Zk44ZzFrWDFPYW04V2VoZk9VNzJ1d0w0WVRjZzdTK0huWkxHNXlack9jTWl3dGtOUEQvbGNpdUV0dWFZM2ozMFp0R2tKZmFkSDFod1NkeXpXTXl0a1NMbU4vOTVLNGVYKzAzdmIrTzloK21lRjFsTmxzZlVNSjFHNmI0dmpzdy9PRFpScHI4RzBuUGJNZ0xQQmNUYUtXbHRQbld3N0xXTlBNZGRGNzBMQ3RwaWNCVi9uK0IzRitNWE9FbkdSbldMclE0NlRmT0IrWG94TXV2bXNJWFpEelhvcVJnMzNuYWFJWDZSMkRITXRjdFdmZThjS0F0ZlN0czY0dG5EVnlxR3c3elVQUWYxaGw4Q1B2cXdsOFl0cnExRVRrQ2tpVXFYeVgrRXpObi9FeS8vMjR1Vy8zaHNYT0ZOanUwdmpUV3YrKzN6NXJ6VE9zYko1Mkp5UnRrdkl3TmNQOC82R3g3eDVPRWUyTitYOURvdHI4bjRIeG1JaFZxaWczaVZWMDg2cVhadEs0RFdVMzQ0Vm5uUHlQRG5YbVpsVFpYTnlaMXUzVU5QYUd2cE0ybDNGamVSUldXUGQyRG90TGZiTldzaGpGTE1iNGhsR0NieHFuOHpkcmNQMmI4R3lDMnFlaU1JTDNNYVhrWTBIMzZ4VlNtSU8zOXdxMTJCaUxtOWw3TWl6UTYxcllwTXVXdi82RGFsOFhySDlsejdhT0tweDl0L0tJZlZHZXJoeVFMc2s0clg3NHZYTmh1WUw2QSs5cUs3YTVqR3RSU3lvbVNCT21GNWI0d0c1U3p4SFlUL1F1ZHk5Y2xaTVRITzRjUnFYbHZRWkpYc3VPVXZscnVXRnViQzdjY01TT3BiQytSbjRlbjJYcWRtU3l3TXZZRnkvWnY3N2Nrck9KWVdvMlR3THpSMDVJNXlsYzZONTJwTW1maGFOcFJNYmJPUmJrUGNKakJFYXZ6TVd6Vktjbjl4aWEyWHMwV0tFbkZHRXZGWkt3eCtlQmZ0eTZKT2l0dHNiTDljMmVBQjJuR0J2WWpySXd3QnVnN1B4VnFDUHAzVWNXRStxWGhTU21IWi9OOGJ1ZXIwYU85Q2owdzJkTk04RUdGdXBOWXZaL2tIZVdieDNKVi8zeGxDc2o4bTVCcDRlY2d6dUkrZWJsQlZnYWRzeFd1ZXh5dHRkZnFUNlJuZ1BENTZWbVk2aTNkK1NNVGxGQkdJTWRyQ1drNThmYUNSOE5PakRVaytLVngyRjNseXBrdk5tVWN4YU9NYnVyS3VYMHUxOVdhY25qUUpQamJlOFdqaU1uOWUvRk1rdHNkNFgyd05kMTZDdUxIL0ltWk44NTk0aE1iQ3A3R3lyVy9zS1dyUndMOC91UWM2MGduWE4xcDdjcHlQMEp4WmRZMjUrTGN0aVoxSGltbk55bmJpbnBIK2Vzbnd1d3NLbll1VXNabzZrbll5VU5ZeDI4SzNSMGJleTkreTd0S3YzV3VTWFJTb1g2bEt1M3grNzM0NGVIRno5Z2cxQzdUUWNzN1dZOG1kejNlZmFVNkZ2TlZ2YkQ3MEIzUnBEdG1JOWxGc1k3engxUVBaS01WYlozMXVmRjkvaGg2cHMvUFlvTEtGVCtlUHFieHMwVHVUOTUzWEZiMnVLTCtSUTZaaXVrcGlqUTlZcGExVEp3N1NUZUcycUdxRjNNUStvL21YanpqVmttS25oRCtnOU5wVk5zZTRsZDF3ZnAzcnJYQUtCUFlUZlQxbm1oWkZqRG1xMmVnbzdiVzBOVmppVWtTTlRVNUJaTXozOUZKUlllNGFnR1VxZnA2dlV4am4wcXNZT1k5eG1vbGVDTVNieUgzMm83K1phSEppMTdEaXZqRlVDK1p4aUp0YWxEU1Q3TzVyTEIwdUgyRGRyQzlzaVk1UDEzdUs1bmxzaW1hZXFiWUhkMkFIeWVFWFdxcEpudmN6clkvWFl0cmExemRvZVl6Q3NVMlB0SFhsamRNNCsyazQ3c0tzeXRjMU1QY3BDcU1IaCtDRmpob3pGdWJaMDFVUS9VS2hCKzJMZldubFdSL252UUIzQjZIeW5IbHFuM0F2VTB1TmVjYlN0MFZyTUxiRHY0RDI2cG1SZkoyTXdqcm5kSmZZZE1KWURXRnVHY2JsZTI1SjlWWGRwWjJWaTNHL3FqeXJCN0NqZEh5WmxNLzJWejZabnllK3dsQytoWnlabklycUd2RCt5TDZKSGN3N0ZkdlA1MXNlbCswaEtqTWN2ajBOOUVEdG1xNUwvRGt2bGV6SG45TERQcThlZUhnUUY5a1R5bjljMjlseUQ5ZmF3ejhSMTd5SDNMSk1IcU13b0Z6eXJqclBqNzJHWW1SODllQ3R0bmIyMlYyWWtUbUcyeFpuZncrNTllS2ZGUzk2OHlGd0RLbWh6S2E3dEdaL0R6c2UvNWxyRld4bU14USsyVzVCenVQeTUyVTFzZWNSNEw3RTJuSDFXSys4bDdSZit6OWd1V0NtMC83VjFBdUwvNGJFNjFlN0J0MTVUbGdSZVhQdGhRN3RmVjNISHRRMlVjZWhXdzRiQTlNcENnUzY5Z01jWjlhNnRHQXB0RmM3czlVLzFldXczMDkvWEcycy8vTGEyNWI5ajFsYStlUXE4aGZnWmY3NkZnbGNOOThrVTRPL2k0OU9zTFlwdy9WbWZPUVYzTnBqMnNkK294WTZsSFR3MXJMalZicTBYcGJjNWJqMEFUbkREMGpZSzMySnpRRU9lVHRzKzJlYnBPTldiSi9iZUVFL2ZUS2EwWGo4NlprMmJORU96cjF6YkZPVGpyd0VQRERKaUw5WjY0aFlzbG15b25EbU51MjR3dWJ4enVFenIwVlJOaHQwQmh1TmVaRVNPMVEzUjJrUzdTQzA4TFFtZWxnUlBTNEtuSmNIL1NVdUNEL0kzdDFPS1pQNVR1NWc1eWwybmVyMktxYUZkNkZpdnMrbE5wQmpJNnM1a1Q3M0xwa0QzRDBLTUlDMDVHcWwxMFhvQTAzTk4veURHU3NKK3dQWWhaemhSK2gxOWRMQ3JGQytYWFhMQThkK29wZlltUkQrOTdvdmJsaVZkeW1YU01Yb1F1bnFsbEJ3TEhXUkJKZ0R0bXpiR0lGOXQzY1M0cDZSVUNhNW5nbTY2SGYxMHNGV0lnOGw2UitPb1hIbFJxWFFwV1MvZDZtQkRqaTh5Q0lHYktWK3JXNW1JbnpQV05vNE84ejZhZ3R3YjByMXE0dXhiajRSbkxKV3ljOEV4c2h0NmV2MDhoVFZJUWhyZUxvK1NLWVVxdU42emZ0bnBkclU5L2pkdmI1VjRmMS9IL2Q2RGZmS3Q3bFlXZlhEREJYUDhRZHZQM0xsMnNOWGxqMTc4YzBiMlV5Y0tYM3FJd2tDSkV0OXZmcjZYd1FNQlhwTTdoNmJHQVhkbGRMRUZJL3hzMUdxMnFXeGxrUzczNFNidXdkQWxjK0QrWjgzUHprSkozWGl4SVlaSi9rMW9KNFg1K2IvMkxPVHdDN0lZaGxUNktIWmZaWDZQUDZ2M1J5SW9aTzhMNU5mQ1dWaEdKbG40L2R6SjJmaFZqQXk0SlpOREIvVVBqbFIrM1U4aVkrdVlyYk16cnNGblVvdWJXeTM5N3hLbGcvSnRaL0tTQjFwK0h5Unh6a2U1ZlpkYW81ekZNems5WjdUSlBRcnhVNFdWbFpsZFlERSttYTM5L2xuQVYzMHhaaXJiY3BEazNVcVZuUnYraFN1LzZCN09QMU53Y1c0dGJOVTQraWpoMkx2dEFxa2JTbFRKV2ZWSXp1NTJGRzZuMXFqMmE2NzlzRTJoZk4wMnppUU9RdmxvVjVtYXAwclBEUGVkSnNSN00xY1A1MTdVaWovSEw2c3Z1K3UzN1hQQi9NMXZmNVFjdHhMcnhZNnQ0VitRd0d3Y3RYYndJb09WYStWalk5UGZ1OVZ1T0dJbFhFRnVmRm5XOWEwQldtZWlyQmJ3NmVtY2NEZEgyZ1g1RUZvZW1HemhuS3pPd0hFZVV2TnhqWHhHNkNuYi8xcmoybi85Nm1qaXFydVFuQ3N6N3FXd3pDczNiNkNOcjBzL2ExWXNKL3MyV1dPaEZPMDZOcWZTcEhaL1pxdjE0K2RZWXpaVHdqcDgydmlDVllJWFF6bUo1YllLMjM4RU9WZ3h1dVVPbk1aSDFhaDRiYVBDcmFvRTZ4V2FDdzM5eUlnL2svT2JJSWNjRmlDMkFOMjJjYVBoUXl6c1NzazFBQWtseFBiblp2V0I3WUh5dGl2WGNRRFltMDNRQWlXeHZNSHhnT09uY1lUV0hwQW5tNE9LQzN2YW9PYXVSc0ZuMGRubUd5M2ZwT1R0Rjg5OXNPZy9XQTQvdVU4R0wwanJBTGRPa1NJQ0VvdlAvOTdmeFlaUHVzVXhWYmZNazZvbjQvcDFmVGRHc2hBL0p5MnR1RjdQL2FpMW5VSU5DbktlK1dnNWhpOGhzVDFkNTd4WVc5aG1EVnJOcVYza2gyTU9Zc2NhNWNZajNzcll3anRSamEwenI2VWsvWjFHczk1cCtHcC83TTMrMHo2eTM4SDJGL3czK2gzRHYzSVAvT3Z3ZGFKZHE3dzhmNWlPMlVlaHJaNENMNmxacFdONkdpTWxNYjF4em04cmdsYVl1Mk9iNjd5QllHKzdSQVFFdzBNNHVyRndTVnhuWFZuRlBzcmFOWFV0WmRmSFVmcnZaNDVlWC9pbUVycXIwWTFuM1hsa203MlU3V21XSFZXU253RThySUsxZ3RkOTJoNzRwVnljc0ppY2krU3l0aldDT3VTdnVmYVpibC8vdWU4WmxkOFB4VDVJNTNGdVdCVW5menR6SWtTajJTU3V1TEI0d2haZFlmek90YlZ0RldPdjNjallVUHhJa09CWWh6TVgyZzFBdnFzNlZqZVdhUW5qOHJlb2ZuQjFJOGlWK3JYdnREQ20xc2ZDR1p2bldYb05pdWhiTFdmamNQREh4eHpIc1dodFZpeXhCT3N6eU5IaWQ5WUN0NUcyaGhaeWlqdXZQYW9sOWhNdlpkdlZzQTVyZFZWbnJDZ01nZEV6RWFsQzloRkEvUTIvM0w3MmtMMmN4RXhqMnZiWGVlc29nOWxmaGluSXcxSGVpeW1BZW1QT3VSR3R0OS9XWkQ2VE9WR1J0ait2aG5zN0ZxMHhnNE1mSjNKdFFTZHg0M3hHOHduWlkyQnRtN1dsbTRObno4L2xWQXJ1NTNWSHgvY2lwKzBidERVRnVaZk12YVJZcm5nMVZsU3cxN25VMXFXdktXbHhuTk9XV1NzSTdPcG8remxPY0RtT1doZHpsclJHYld6ZFc4KzczVlZjbUNkQjRNVUJlWjlSTDByVm1qY1FLNmIrSGZKdUcvR2VzdmFEM2hqcjcrTFBiajhiamFMamhta3I3UGFnNGxhN2dCSzgrTGxpcndROVNwYWNVaFJSc3Y4LzlmMzFhdlA3OHpEL1BQN0RCWldKQ05Kc0xSMjl2dmZhM2RDUHd0Q3Y5dmVmVVlzRVU3RnZWdlpUOCtjN0pOemdHclNWRjlVVjcyMDl1L3dkemdmbTEwcnZ2WlVJTklmbWFPbXF0U0daaEZQVG9Ba083TXNlVTlHbHlUOVgwUng5ZEhCRHN2QTdHOGZ5KytUMzZOOGMzYllSMitieFI2ZWRmTDZObjM5a244L0VDY0RQckJwYjIrcmsvajc1Yk93MW5LU1p4ZENybHhUcjZEM3VydnMyb2NjdUhxcjFyVzhxd21STmVSLzg2RFJxTVBoN0VUNzdSREJJeFlYTmk1L0xpeXc1THh2Njg0Wlg0czNoeGM4ekZxeXI2eFdaakF0eUVFM1lyd1lKem5iZTY5VjNhU0p2aUUxdVVjdk5SSmYrb2hXNGJXMXRmelRaSkw0U1M1TERoYnRzRGNlR2ZaNVF3VjlxQTVNUWpHV1BMVzltVzRQZnZKZVJIR1NpRnZqUEFUc0RlNzBDZXNnNUlGOFNCSzFZYk5icml0OWdtMXpDYXNYeDljTDhSa1FmRStCYU1ONU1CdU41NXFySW84UUVPdFhiYzBaTmN1MSsyejlBMG1hRi8yNmJEZzNleUlhSy9SZFg3TkxjQTFzUmMwS1dBNnFCK0RVcEZsSFdJTDhITGxvV3hKUk5sb3htdmx5eFl3M0lld3RvSHg1alUrZjJDd3JpdklRQmlBSzAyS2Nja2tSY1NjZWIxUmNZbVNqYzlodllUK0ZGRUJ4VHJpQytrNXQ5L1dhcjFtbDNROG9QVWR4Vk43VFYrc3FOd2gvZ0Q1em50L2NYaS9GSWdPNVdqZGhXYi9UY0Z5UStzNUt0c29MZk1XUEhvSTluMnVOdW5Cb0hLUEFrNzZqVmJVMFVTSXpSNjU2d2NjTVQvcUlBTkVNOCt3RUJCaVJ0b09pMGNTTW5GQmlYc2F0VzJDRm83N1Mxd3hTRW01VGRxWWVVbzJyTXFZOHVIRlFjOUxqTDhLelUzbGhTejQ0bU05OUMzckp6TTFrT0huNGl0L0xtZVA4dzY3R0QxMzc0TmRmV2ZudDA5TTdyUTAvMU4zNmo5dnRYdTAvMjZZT3QxbmV1WmV5bjFxZ0c0MmhGRHZWZHhkZnJzUmZYbDQ3bGhHNmpmcDZhM3M2MnVvc3BGR2tHRmQvcWhqMjFkWnlPRlRMZVZCVFUxdmRlWE5zNWpRSHNJMTZzUUJLeHZBZzRZZTNlV0d2eUM1cnRwT0dqS0VISDl2a0pGQkI1VDNLeXB2TitidW9YUGRjQzJDZm05N0h2NFcvbCs5VnhUNW9MUGZWWUNFZzRtTGlmQ1B5YldraldGQlFFbzY5aTFzSG9vZ2hReWVMdlhqQkVFNlppYTd0TGVJb2JnYTJZelEyVlNSemhQQ2hLa01PenhGZzVhbTBua3V3a3lZTHVOYk0vZlUzWXl3eXhIdGtyOEFEclZsTStGWm5qUkRycElJeEQ2WUp1UzR4SHVpR0pVMnlWSjV6cE5VRXhEcHB2T2sxWW44Nkoxd29tWDdLTDhHVDlDMWR1Vkk5ei9CVytWZnhLbTMrRVJCUVZ3b0t3bW9xRzlHTnVrcmVVaDVZVVR6QXIwY3Q0ZjhpdW11ck5lUEJoLzNoWk55SVU4UndaWTQxNjB5c0s4UGZBdjIvMkx1djU1RVFHZUtVN0pFNkRKZzBubEdBWXB4TEI3KzNCMnY3b0tJTUZ6T1VJNXJLMVZRZnR5dWFQZVBqK1dGRXBpYmZzWW1IZlRSR2FQY1BHak1IbTEvem53WXVNRmZqSHJwWUhENHJTZFNxa09vcXhlTkJwandLcDNueGd6N0QzZHB5QjU3VDVJZ3BUWjY0ZTdxY29iQXY0K05OcFhCVkorRzVkSmUxZks3K0ttZGx5QXZpc3RYc2VIR3cxL0VudkE1NmRxZFE4VHlsTytKZnZwWmNUa3QzUFlIK2QzUlM2a25jY0g4VWtFMlVIUVRKL01mMVlIM294RjFuUHhoYXVJMU1xWW5JYVduVHJmZE80UnlWeHZxOEdCMCtkekF5ajIwZlBGaU4yemVRTUl5V201bzFzTHhJZUZxbDkrdFJmek1xKzl6VEhXRkZTLzkwTGYvN3VHWlgvdm4vOFhENlVaeWZOVTRBa2JQUVFnZXV0SXEvbEJLNGVMbW16NTdub1dzU2llL0tlbUNjMExUZ0k0NFN0US9raXZHVGQ4ODFUK0d2K3V1cVFzNHR1NzhtOVk1Nm1XL0VVZitQcnMzVTM5cGxJZnRXTmwxQ1VmeGNUcXlzKzlqZkY0ODJPT20zOHJ1UitYb00veHEvenpueTVLaEF4aW9sa3NtWXovMnc0cTB6TjJzSnRHMHNTV3lUNzVKYjZiaVI3bjdzYVZCeXp0Znl1WjNQeCs0cTlZdWZGbWZvT1RITG0vVHBiZFN1djVPOGVkOTlrelRuVGV4WUU5bGlrTkFLbllHMWx3b3h1M0tMdnRoczZjeWh3eG41N0FNVzc5NGEzWXVPc0czdWJUdnYwczlPNCtIMnp5OWJtTlJWd2tPdmVnMmRTTTl3N3V2SHlvZHJyYnV6QloxdzlsL002LzdtMEI0cFgxY0lpZHN4MVRNci9qcXhsdjNtdUorVUR6enorSnBqYndnYU9tRFpIRnZIZ3QyUWVpbnU5MTlhMm55YmtDdzVlaWwvYjJuOWFvM1doeDRPVU4yRGFtNytjbVA1MVphUzlMdWo1cnI3dldkd2ZsdkhpZm5UMEppdnE4aHhYOTdoK0VQdmw0WVZaSnJUWHZhaStLOWxrWUlwL1M1OE41K1pSUVNjWFBFR3MxaHdjM01qWk9CVWw4SXE4cnEvT1p3bkQyOEVtTW1BUmU3bjdzaVFmNmo1dkdYYi9IeXgvQlNLdmRsL3dSc0g4RS9MRTVYeUZXYjZaaTE1eExadXpCalNuSWRSL3hncDlOcFdmTkwvdy8vVSszMTgzTXpsUEZ4Yzl6UzgrRTVyTmFmNGorZHhmTVFvV3FNL2FqRGJxUjc0MUlIK2ZjTHowYm9qTjJ0M1FOaC9PZzRNYzFaMThzNHYzWmZTUUdjMEZHcmNZMGdFVGNuZ0s1YjVJTnU3UnNTRGw2eXZSeEpBVXVkblllWlh6OFFVUHd5aGNmV1FJNXY1TWpsaHBNZXVkWjZsN210amNxa1pyZ2NjN1dZUDFJOHR4ZGRxamc0djFJdVlEc1FHdi9jaExJQVd3bDVJMW9SUnZNTmNIODJKZkNieklELzBXMWdIdnVxYzhadjJGeDVKdGRWZU9OUUtBQythZW1qTkhyMWVnY1NocGtnS2VZRzhPM29tWVI2Rnp6N0dXS3crOXJpb0FWOERtbzdPbmhpczNTbkozME5TT2d2YmdvdDdBWTFjeWh5V3ZlKzVnN0hHMHJlNFoySllvbkV6Mk1TNVFITzd2R09Pbi9sdW44aTN6amozVGlxeGYvSDMrZi9UOG5uelhsYmdkNFFtMlNkNGxlOC9ZdEl0Y1lDN1dZM3NiZWRkc1gxdTc2bW1KRGVUMW5hZWZRaEpYbXBQVzRBUDNSbWhnRU1iUDBsVUhpbXRtZXp0Y1BWZXp0aVhuZzA0ck5SOXcveXJ5eWJoYnVIbG5uazFDSkNmSGJ5L2p6Uzd2czM0cEh1OHZKdXJmeVJNRWNrbXY2N3Z6RnA1cUxMeklxRHpFOHlPSkFabXZpeGdYYnNETEk2b2YzU3FKcjJxcE9KMnRnNDRWYkR3UTNrRmpKdmNsaExITk5FRXg1czZ1NHNqc1JvajgrTkxpMm9WZGtodlhEajdxQU9hZjlId2tmcjl4ZVlacyt3SDFEUUZ2TXI5eHJaT1lBbHNXdFJCK2pqZVpkRXlSOGlLcjNiaEhSZlFaKzMxM1hTeC9MRkxkMFMxdmhncXRkZFRQdC9qaUQvUVdGMnFwVjM3aXNXTU5VRml0MnRRbkUzLzNQc0ROYU9ORXRqellSZzhqWjQ2YU1sNUhUWm9aYWFPMm4vZzJNejRwN0QwY3FKVGQ0Rmp0TUMrdWpIcjluWTJOOUJycDlmUDk4UzVPZHBrbVJYTlFrUUZRM0t4MVJZNUd1YmlZazFlUmMrOVdqYTNUME5ia3JJM2VRVCtMd1d1bHp6S0ZqRkpwaHFqbzZVVE9zcjcrU005cm5rZDVmd0JMbXpmc1VrOEJzVUg2NEsxR2JQM0VHTG40TEt3SkhrN0N1UUs4OWZldVdudWNOMDdXL2NFNHN0UDEzVVNEQWVKbDJ1RDdUWUFmbzNvM2ZLVlpDLzA0bWF2QzJzc0JkT1FzZ0xrOHJDMis2MHJncWJ2UWFTejNjdWVMMTFrQ1V1RGVFVWtqRFBla0pldHZOM1ROdXVxWXcvMDNRbXNPcmk3SEU3Kzl6cDJXcVlZV1M5dTYxVER4SEI3RG1ReGlkZ1FGdmE1ZHMzV2Vxc2J5ZmZ3aURRbGl0VDQzOGVuWXBQbnpGQnBvanBiZi9MeGdMdDRQK0VuT0d1TDc3Z0ZMR0R5d3VMNURFT2Z2S1NTQjUvd2RxM3MycS83QmkzYWhGMWIyVTFNSkhIV3kvMThCK25qNVRieDNuRFBLY3ZlL2VING9rVnNzYzZhVEFwQ1Yyby80R2xLK01UM1Q4NGJ1Y1VsOEZYclJaT2JxUnVRMzBMZmUxNHNCWDY0ZTdxYk1RNzg5Mkh4R0lpQUk5b21pWEhEa1ZyczcyeHFpMzgxYlA1WTh0MG93MktXYjE5RXZaUGJYTjZSL3FUbE54bGN1OFJXV2pzOC9XTDJkUVNjaHBsVzJVN01XOWhyYTJqZVZ3SjBySkNaZjJtWjMrMEMvTmRwSU5HbzdaZzMwL1hseDc0M2M3RzB2TkNGV2Q5SS9UN3hVK1RrVzUwZk9leFVoS3pOZkpXdTdIK044ZllHemVXYmpXMVNQWGJOVndiRTh6SVFSU2ZtK1VmK21FanBFNnZjVW5qdXR4T09IeERzVC9SUzRTeWVZWW8zb3dFRFRqbkF1eE5pbTJJdm8renlpZUR4eWhQOW1BQ05ZZC9Dc25ad1pnOENQc0JFWjFpclZ5R3RZNUZwTGlBa1JUSGdWSytKZS9WVVBxZGJTcldwbHZac0xhNVJEYzNUdzJvTCtzczJha25sdDlVYmRyMzcwTDNyWWhHZEs1Z3Q5em42QStYcmw2TU41R211QXZibjJocnI2MFJuelBBREVya3pOWXdaRU41MW45ZlhCT3RFZElEQ1pRc0MzNU14dnF5M0ZVL25aR21vcTVIeWEwaUl6YnllOWRoRE9XYmM4Q3g4RFkzdUFCNWh3VGx4T1RVZUV1SXN3YWpIbUx2U0pMSCt1Z2xxN1JQNzVwdGNXYXF6UmFJRkRVeDNMRTNJNFJ3YVlJbVBuMytnNWZLUitneFdwODRzM2g3OWwzbnJ3WGpxTkx0UnlxVmZoWE9Mc2ZCVXZVbUI0N0VlVG5XL1dmcnRSdmVyT0ZYWm1UemVxTnZMbnNWVGNmTE9Ib0U1QmV3S1lEWE84Wkp4dk8zcTlTc2F1cXlOQWxUZGU0L3lVZVg2aTNnYWZJZmJIVld4elI4YmF3WStNV09MNWxmRGR5czZYVFNJallnWWVhUTgyeUgrTGZSTXI3bjllMVFKYjh1eFRTanQraCtmVzNaNWlaZUhFZDRLQXk1M2pwRDJ0U3RTV3ltdEM3L0pjKzdLL01zMkh3YmxhU29keU5hYTdsWEJuazVnc1R1ZXZBY3FOZmNqODgzc05MYlQ1K1g4SHo3d25VODlFcmNXVzlwSUhKTzcyNWtlcXRUck9mTDFlUjExQjYzeXhKcEx6eHRacHZNMkRUUWZ5WnAzNXkrcU81L3BGdlJtcjJkVEpIcmU1YzUyVTA1dzNsWU9EMFBMTFBTbjgxTU96cjZQbThHSU5uZmtxN1RkTjkvYk54aEF6a3QvVERrNGpCWkFWL1F5RFRuTVVldnJwOEltYWdaa1gxYmR1dXorVGdycGdUeFhVdzhkUmZRNGdCNEJ3K3NIVWZObkxRR0ZrdkQ0em51dkFWY2s1UFF5ZFpzckhuK3dQTjU3WmtIdmpRczFBc2g1ZjNEUDVWWTNZSFY2WVg5Vkg0Ti9mNVovSnh4dXRGZlVhMnRtdGRtbE5pNE5UeTF3SDhnbFdpUmtFTTNDQ3ZtRzl0U0V4aEtmc3FtNjErOXV4dW40dndyWHJWMHo5K09GYWpZMDM1enFZZmFjSnRWcXhSazErcDhaOC9Ha05tOXduUUhGNjhzKzluSWZuM2JuY08zejd2OFBUczZ5TzhTdjNXMEtiZDc4L3Fyd1haeG50U2tsWWZEa2RkZnFaQnQ2cW13UHZlMlNPbVlMZHNjNXpaMCtkUW1MMHl6MU4zTWNPdkM0NFJyZ3J6Y2tXKzVBS2VWaUlJZWlaN3E4NVQ4blhDNmo1U01sZUI4aDF2V0YvbVpBSFRQb3pIMjdRSXRjdm5UNVBwaGsxSmZmQjB2TzVaSTFHYngyOVZvbit3WkxYVXc0MmVjL25oeXZIR2xUdWlmZEg5Rzh4LzhqNmNYL1BaKy8ybFdHSDBHOUt6ckh6VDRpbFh4N2RweXNGdUx6VGF6bjBxbmZtaFNRMXhCTm1vSVkrL3J3dVN1ZjJqT2QweWVlSzVoUFlVMFFOQzA1aFV0Y1NlNVphUjA4LzFjUThNV2lLOFJ3RmNUcXdNK1pKbmRuWFcxSm43Q2xaSjNXNkpyY0htMElUakh0ajJoSzk3Vi9aeTUzRmQzNStpYlhpejZwZEYvU3ozaE5iK0NWOC9zdk1jZWs4aW01RURwcU1sdHNUQytlcTFuSWloOEllRXlNOVZ2dWFtcU5RK0c3VUVGcmEwVzJIQ2ZjSDUrdVBUbk56c0ZkY0N4WDdrTU9IYys0V3p0aUpUaW9tNnl3WUh6VzBvYkVjOExNVE9XY1Yxc0ZCRTBibUp2U2t3alZNcmM0TWVXaFVkNXJveTdFR2ptZWFGYXMxRm1sTTVIUlVwV0RGOHJIcGwzTmZXa1RPSW1UczVaL0I3amdmTjUyTkc0MDJidVNuelVhcVJ1QkZvOWcydzIybjdXeGM5WlR3V3VCOStJRVgxZkR2THQ0YjlPQ090ZTZvM2Q5MjlIRFA0bC9zQllUenB6azE2MXZXUTA3MXlaWnRkYUd2dEhEZmJWSCtGN3VlMVJMSGJUTVYzNExKYmFkTkRXZkplNG9tbE9VVDdtMzFwQlRHelpLNW11czZDM3VtSHRWSTFjS083aXUyMVYxNlVXdmpOalExdWY4WHFPUDZhaXQycGNDL0pUVjRlbmh2TDE1M0pNVGNYblVVMk5FcEpKK0hiQ3BuNDFnZFlZOEhvT24rZS9yWFRtQ2NlK2Q5Nkd6dWZDQzNUYWkxRHNETVpHcU5hc3drRWZoNXVzUjd3UGtXdWl0akozdW1acjJZa3JuN0twa1AzL004NlI3NTlyWGFrRkRYUDVBOWg0MTVya09lYXhPbXNVYkcwQWg2N0NYamlyVnQ5VEVQMGREWUdSQjdZcU9mbE4zMWZibEpLWE9UTDlaKzVNOERYOUpIbHVoWmt0TlBwWCszSnB1ektIZHVwZHlWNloxamxCcnFDRGtEMEtUZU1yb1M2Z1NVRzd0eURtN2IyRG5Xd08wYmxYOUx2c3ZRdGJUSzV4aFpKdlI4dzN1VXNRL1NYN3ZxS2V4OVUxNWdhbzIyenAxOWhvWWVWdHpFZ084OFJWNUUrdmRFelJYczhTK1A3L010a2F2c2piV05SSC9kRnM2TnhiOG5PUzRyTXgrZjFmdkR6aU1sYXFsZnpuSHI0UjZNYjByR2tXT3pCbVpJRnpsTnpnVk5HNU5waW1pODJDTS9LekpHcHN6aGpsNlBnYlA5SFhFWjVoTzdlSDM4SHVjSkw1ZnlBeWk4UFowZjRqMnl4VHBiY3FaQ1k0MmpiejJjcjRBNXo1YWM2Y1dYNnJOZ2lFLzI3cEZKZXdlU3ZtSzh0NVVYSjZZWkdPdGY5QmMzQXNyNDRUbHVaQUdQbDl1T2J1eHR0YjVrUGQzWXgvR1MxVnV3Z1J5d3JIYURuR1hJdUt4MlpyeW10c0sxalpvdmJlbTVBOVpyMWpkS2Z5YWVLK205anM3ZnRHN0w5eS9jTkVXaXZmeFVlK1pXc1grRjl0L3o5VnB1TE43YjV3NWM5SHZISXM3SEZuNEczb3UvZHBMNkxPdGJZVnhxdXI2QXJqR1VIUStvdi9pR21GNlYwd3owMHJrS3lkaEtob0VtOXRiaFBKVDgvZDNVR3B4bFk5WGVXRlBjMVVDT2FWSnlEcFRJQis2Z1IxaWZGZTdSSHRSdy9xNTdOTDJlc3JuQkp2ODd4dFRkdW8zYlJqQTlhdklQV3NQeHQzS2EvcURmQ2F4UjFKSDJVLzJxUW80b1llcnFnai9FK05FNUVYbjk0SGV5ZHY2QjdJay9NeWZLZUFzdGI5VTllS3VTYzRYelVvellpK294T1o5NTBVU0lReUVPb0hPbk0zT3NidXhXdTJleEw3QklweTB5aFVTR3FzeGUvRGZQVjdOMzg0ZHZqYUQzNk5GOUU0ejM5MUUxS3E0ZTdwMXhXdE1KeHBZeGplUEpQTFA2VnpYZmJyV2ZtSEVsZk1CVVQ3SEFRY1NhWTU2L2hHUi9ySmRtT2h6Y1dOc0NteWwzblpOLzErd2FiL3E0bEdDd01iK1FTelk0ZVc3OE9heFlQRjhEcnh5cGVjSGlndk4yNXBqSzBXOHZHYmVieFBpUTkzT2ordjV4enlNOHVEa0dYN21hWWVXaTlnSDdhaXFYSHp1bW8zaHFhK3ZGeDVsWE5XanZ4T3Q4cEJ0SFY2L1hnSVhVcUllZmVndjRTVDJMOWdrWG1sWUhCNjlLZVYxdG1wTWFJelBWTms5YnQrcUhUcU9UejY2VVBDdmZVK1A4ZG1ZUStTNVdGNm1XWGQrRitoVFd0Y2c1ZSs2U0dJYlhFRWNIMm44MGQvWDZZcHJxdHpnV3hCeEpIdEhtUnQzc2M1T2VJVEJRdFp6UVd5M0pIckIvVkc3amYvZDkxZU9wZWpyWTVxZ2t3MVd6M0dyM3Q2dlhnd3Q5cmhpL05tbHYxUTc5Wm5COUgwZjFlWDdOOE83WU5ia201cDF6b1IxM3F4MnFBOGNhS0RLVFJyUWZhQ0JqRXNwNkV1QmVSUDF2cDYwZHZCV1AxVVU5dTBTOGZsZXRFSzlGcm1lb25DYjRMaTFLeVI2VFIycUEvNVpuQkhqbk1HYmtjakVsZWhHdWU2RFBmY20vaytxSi9wOTU5ODl6VmxrOVV4SnZZZzYxaEtrN2p6VVRCbldxdmlCNDdIRDlUL0s3c09ZR0J6K25yL0pTUzhSWTg4Zy9aajVEdTlCckR4a1BPeEQwMzl4ajhISEc4SnhWekRtQ1dCdTh2TDhocnlNSXZsU0Y5d3ZYMU83VCs4M2VIK1Q3TGpYcVIya3NoMVo1cHNtUU1zU2Naa3ZVQzdCN0JKNHM5N3NrNXlOVEtheVBDdXNROUNqMUxOQ2JQcERod3Z2UGk5ZUE2ekhkVHRVT3lObXAzWVhhQ1R2L1RYaXRJVGl3UGlPblpINVk5aHhheWtnZDUwSHBkenhXalNQVDUzc3JNRlNQTHQ0ejlOYTVlcWdLM0FEZ1BqejYraitMY3lhM3JyL0c4ai9vZThqbUpqazd3R2NLL0xlWDJZaldPU0ZtaytqRHB2V0tJOVpxa1AvSityR1k3aWpoMFk4T2R0V0ErUFpoYkxpU3NWZXAvcXRIOVBWS3hVUHk1MzI1ZWtMQ055UnJVOTd2NWZjM1NlN2JVdkhNL2VldnZIMzZmOEFrbkY4dnkzMzltbXYvL3M5dy9mL2tqY1AvenptR3g3VTArZVc0Z2JjRjBicnV4MjdWT0tiK0RuNW5QV09WRXhiVlQ3T2N2K20vd3doclpycUp5N3FDbjlsSUFlVlFNMzBOUGFEWVFCVERSc2pHalh6RjFWdnhyWHYvTTUzQ0tRMXE3K2xCNEFtTzJzdzllM0x4ODR3VDJhNmpiODZ1V29OczNhLzVLeWNFb25JUjNJT3VQcHU2TDk3eDJUaUxlaXZzcktFS3k4U1JhbmJsRnM1ZG9yL2dlcjV3MWRweVNsWGI1dm5uZXRpb3djcjB4MGRsUGdFM2plWDgzYWp3Njd0eVhtOTFROXNjMWI1d0RWdmJHbFNHekdXbWlSbHB3Y0hyNmhtekxLd1lWWlY4aDV3eWRYMC96STFwSk5DNk01MGdyajdmTlkyS2JZNENYMi91Nlc1RW51MWtDaFNWVWVCYXI5ZGp4dlREcStlbkM5VnVkbTF0KzJTYnArTlViNTdZM0tRWi9XUVgwT3ZrdnNCRnZLOWN1OExmaXBhdTFwRTV1anJZNW1tTEdiSWdkUFhLTE9rSzY0dW5HRUVKQkozdjBNbmFyVjdzYUpuVjMzeTFsRzFwR3lPbnMwZTJtMlpvYUYwamNhdGJPcWF6Y1NQdS9NclhIMURhSk1xMWlKUGRCVmRzcnZLbnA3bGNTbk9MZGl1cytqTlBEU2dSamV3eDVHZmd0cjF3Vlg4L3RUYUNvM3Zyekp3M25ESFNCRHgwVlFNM1V0czhNbG91S3A1ZTE3ZmRFeURUU3FrUlp1M0N3WjJkVG04NmFBL2NhcGRFL1hzbit2bWpvd2NWdjYyZGY4MS9IaHcxclBTaTdZc1hBN2xzNGFyS3ppZDdiSHQ1Z0V4bnU3dXhWMFlGS3F2cUNGVCt2ZXBnNDhRS2RWNGRoWFoxcEhqUjVFRGViYy9FWndFdTVXcnQzSXVVWmFjcVJCcWxuYkV6c255eUZVbmNON2xxbG40SHB4T0w0NEJsSEp5eE5oNFpnd2tvWGVsMXMzSERGUkhrMzdBN2UrOW5PQlFKRHZ3NzIxcUNxejJRK0pFQUp4TEp5UHAwZE5Wd3o2cVl0bnJhZ0lNTGlkUWlCVElHSHV2dWhLNnVuemUvYzZnaTdRM0k3Z25OL2VidmpzMFg4dnM3eHp5OTJWbnVBSCt4SXordERPOGdSbXBuUjlXM3M2L2FSWXhZemcyQXgzSUZwOU9yOVRhRXJsdWhLa3ZHS2lvTHFPcnBNbk4wL1g0a0tnUDVIZnVQZHBLV2RybGVUazJmckc4bGxWRmZjbzZXY0tMVklzY2FrZjF6S2V0Y2ZPRXF5Ni9KVkpzN0J4d3VsSDhQRnFONmtaT3NkSVdnc0hQNFJoY0YwTitBakk1dXY5VnU2S2doV2VkcXZTckUwQWM2VHNUc0pGa0xLN2JwemR4cVI4NE4vQnVjb1M5ZFIvcHZ3NWY4M3cvM29pdFVpWGQzbnhPMGRGWW1pVGNlcjZKSk9mTHlydnBlUTg2ZHR6Zlh1blJPYlJ5MWR2Q2dZeDhwUk81Y1cvdnQwZEU3ZzB0MDRxVGUwS3BUdlg1Mnhwb3hXUjdKWENWeHlnNUlhYkdNUXltUDljdTgvd0tuNXd2Mzl0Wk82eG1ib0dldGo3MlA4RCtXSWY3M2NtL0YyNTAxWGhjNHVVdG1yT1Nja1ZMbngzdFVyUGM2T1YrNDkvS3h5QndSMkxVTDc1MDVDck05NVAzeGJyM0IycmI2ekptWFg5UDcrRFhxNXBKV1N6czM3MFFLTjZ5aGMyM25BMVVFbENNYk54cHNmZWlxYnlhMGtoajJFZjdmZFA4TGJmTTdua1cyYy9GZ3Z0d0wzUS9yYnV5L2tyL0xVZ3o5T1U3TjMrRk1IWWpQQUhJRVkxQ05CSDg0ODltcWk1K3g2VVdjeW5nbXovTFgzRnU5ajIvTnk0UXNMVS9wL3JJek15cVBzbU1md2NFVmFTbm93bHlQU1R4SHpsVklXcTdWeUJuQWpieXNXRXZLcWJMSWlmbnEvaHUrbVNnb3VYcG43Nm92Tzk1ZHc4NlI1eldKRWRBNWtIZEpadEV1WlRQc0R5UmhjdWRHY0FlV2pvR1pLblZFSzhsUVVicHdHdVpWOHZqU1dWZzdjK3AzZHJYaFBxZmxPeHl6OHNrUmYxTm5aVlIxYjIyekc3cEFIRW55MkhqT3hQenpIeDhuNnE3ODhtOXdPUjlyQnpLWFBZeVRxT0tURVV0b3pCc1pUT2tkNUZFelMxVGVwUWlFT1FvRDdHYWNKRGtLWEkvd3Y4a1pNZW5BYVBLeE82RTVpZUtxSXVSeXo0OXlHMlB6b3JBRFNIUW9mLzJUbldCS3U0eVdkRVl1NXpURDNZekxFMHEreVFtNWhOTS9XZGRGUitMUzl5QkRMYnZoS0dzTFhaSjhyY0t1c24ybkdVWkFCV2tjMlZ3SlA4ZitXYVNRd1dkQTU1d1ArVjlmLzhrb1NMVEMzd0puWlU2K1QySS9NdWZlaSttN2RCM1JXekdzTWZUejdsRUlsSGM2THRWUndybzhlbzYxTEsyNmtDSDNzalZwckJvMTBRWGVzWmJ3M0hHdFBRcmRDR0hnbWtjZ0FpV2RIY3pkRlBZZ0dyc0hCeUQ2anRFZEEwbWNtak9jS0gwWTY4M054MGZsNWVZekwxNFhqVDJsLzE4N2JzUFllbm4wR3ZOd1pVU0JxckdRK2lGSFFaTjFLcFpUTzk2dC9peDBnODNvd2kwNGQzT2x3NjBjTCszVXZlM0ltdUdFdEZqUCtxL0YrZUxFTVRaQTZraENMcGg1S2wrcmZpZGRTS09EZ3gwM0ZlRThFblQwV3VqZmRLV2lqajJ3TGcwVWI5V0ZkZEdPaklqV2dVaHNHMDJ0N2huSWNDYlpyd2VibTNRb3FUeDBmZWZwOVQzRWFmTEswamVZMTJvTlhXNEVzcGtRTjE5MEV6d3VkaDRLMTB6enAzdHdYbXhyVzZEZHA3c0lIdUkwUy9aSEtkV3k3aHk4U0FuOE4xUms5ODhkeVQwZE5CVXJ4K3I4dlIzNk1HNnQvWkpYbVVxcDNVdXAzTWsxV0lOaSt1Uk51blRyakYxRndkR2xWQXRmRFJnNWRaR01lOXFCU09jMXVlZmVvOTZMdEZzZnIwMjkzKzlvVWtnWTM3SDcrOTkzOUNOcjRXaVRUNWUrUTFYZUZENTNybkZYVXFDeldLTmdhcDZZa3pzNC90cVEyNEs0bmlsMUY3N1ZqWXZpRzdHK1NPdk0ycVM1bkUwaWc1R0FIcktXdVhycjdMZEdzVzNXemxOQkUvTXRad1Q5RkhqVjBjU0xXbnRQUlEyWm9ZYzdrWFlEMTlOQWRYb3l6NWdXNm1YbXQ3dUJ1eHJnODhkY2VKTDdhRFB0RXRheHlIeWM2bElPVHBNcEpWZFR4Kys1TTlhcVU5MWd0QVRGalVhaEY3RThZSG9NVU1lVFpXLytDczRvZE4vZmdQTjBkVGlicXJXREQxMEZvelc0aUZzRGdRQ0xCR2RhRTRWbkFEUk43b1pNT3h4TjV2STdXRGlXVmtGSHlSZnAvUWYwQTJNRm51c0R6eVZKRHZ0YnhndXZCN0R6SkhYVjFFUlhUWDROb0l2Und3WFVXU0lQNmwyMkdZSld5bzZFem5KeERNMkxTVFVHemovUWZ0aGtUcHN2dkp1YXJkOGx6NGZuL3NKVGZ6MHlwMUxTRmZScjd5WFRRVFIyTENBVVU4ZERNbmZTMnJzTFoxSHFzbnRqbm9OaktEbkRhWFBiR3BBWVV2RWt1aGc2RFUxM3F4MWFHMm50YlhXeWhTNkpSaTNSa0l4cksvRVpVZGRPR2wrUHRwL2oxMU4vVHM2MlJvWGRBOWVCUnVLK01uQS9XNVY5MXJPSHozMWJibS9kSDhRTFVGK29SeWxOWWQ1NFFOZE44bnh4VDBtMGFIeFBZWVFvWWIraG1zSGFvc3g2UVdLcndhTFFvWExqUnVIT055cy9PbSt2ajR4dFl4cDdmVXV1dzR1TUFBa0tTWTBLOGtqdDdzR3BkZ1BYVk1qNFhGd1NlSkZ1T3dpbzh4TnpOS09mQlhzKzFYelY5MHdqM2EzMitaNG03bnNTNDNqb1JmV2xidzVBbzBqaUFORElxbUUwTmZ1cDc4Qm5TODZYb0Mya0drcHdTNFJ4a3NxL1lWNSs1NWd0U29EbUZFM1FzbUYzL2ZGZHlwa0w2R0dqTmRYQ2hVSm5IZFJqeURWNmFzZzZ5Z05LY3dqQW9kb2N3ajRudHpkUEVwMGYxMnAyb1E0czZ0NzRtU1NXWHRNWlRRRFdkcTYzSXpGaHV6aUd2eVBuVnpKSHJRVittOFFkTHo4NnJabzdIQ3RUZTZ6OHNNWUIvLy85UnFWbXhjY2YxbmlUL3BsU0tkQk1sRDNMMGRpcWZHYy9kNEVXcURCQy9IU2tkYXQ2MUdsQlo4dTIweVRqYUJEMkdwckJhNGtQcW4xMFF2aU9lV0h0bzlIVmJmTjBkc2Fkd3M4MG1LUFA0MGtTWlo4MXhHNjRwNlJpMUkwNzE5NXNVd25kNWlEd0tLMXhpazdjaDE1a3ZOaEFQSmpzYmJXKzYxVUdnV3NhMjZIYU9oZnZHUmM1MUhOVExhSndYdWgvbVBiSGYyOXRkM3o4ampkdTh2K1gvM3B2SGZlbTJ0eDlnbDZ2c2paakpmbTdVUGlNajUrYjkvblB6Ui94YkcxV21qc3pZbitqdUwySitOOC85NkFyVWxMNkkvOTkvS2c1STlmZDNnTWQrYUJpaURGcG1OOWxLMnBIOHM3eWJHL0svWjNML3BGYkZGNHlGdi9hcnJ5ZGJiM3VnRFNWdWY3a1gyZFJ6dG8xVzhkYjF6UUZwOGQ2L1BraG5RL3RUQzNvMXFzbEhmYkdFV0sxdDhuTW9jNlJkaFY2RE5RcE9RdUNNd1BFRDlEZlprZXR4VFRPM29QZHlLaWkxc25aZUtzQjB3WUdidHNQUHExK29oM2lkV2h5N2g3T2FOOFFyTGRaNjJsaHArdi96OTY3UDZlTmJQR0Qvd3JsMmFyZHJXK2NJTWtra2F1bWFnMHhBbXhJRExZa2RETjFTeTlBcGlWeGtYaUlXL08vYi9YcGJyMTRTWUNUek56Skwwa0FTYTN1MDZmUDQzTStaeWVyS0tsSkdhWnRXOURwTFBZcUEvN0djaEhGczRrdTZYQjhyREs1QkdNdnpSMlV6ODh5ckd1Yzg2SjFaTXczZ2M3dWNUejUyRGxVdHN0eThhNWJKekhlUnBveWZDUDJrM0xkaTk2U2dmRjQxNkpTakIrTTlibmcrKzNENS9lVkxINHpXODhFVEp4eFRSM2tVaGZ0cHJ3d0pEUS8zdUdSeVdpQ3gzeHNVTmJtQ091QjNwTDZ6bTRPNnowZXFwMVhYVUs4VmhSZlVBZ2ZRYkhsemZyTWNHdW5NRG5jazFxRC9wT3UxQlk3MkJ4SXR3Q1h6cGNiMXhnSTBGMkFsNnVYWlRlSVdTbE9XdjljVENTT2JhYTZ0KytQUldDZlNpblFEWTkwZ2tsMGFrazlsY3U1OEwyN0MrWmM0aHFVTlZUOGw5ZkoyZXRqcHVxNG5uSHJ2VmtPOUpUM2Z4dG1rNks1cnkxTUdibU82Z3pzcTR4MVpaaGg4c0ErNmhEN3ZRUElVVTN0QWNHcjB0cTJJdkVQYW5jYzY2SmRETCs2NDc2bDk4eExjdTNZOE9Sd1NPcnRXSXdsYlNkQnZMODdJT3oxaGl2emgyTkpTWTJWNFNic2IrbDhuUVh4eFF2SHhzckZ1eGdqYXVsNWs1TzRUcHgzcDdYVU1jdHFLb2NVYWFvMkkzajhtNGRMZHZuYnJua2djV0RUMDlDaktpOW9EaVNNTzVFN2hNSG1vQStjeHZpVzk0VVpibGFDK3N6a0RHYWRaOUs0NDlQbWlMSFBTaUowT3NkMmlLWjJrT0gyb1B1MzRhNXJqNDI0aXpqcmhuQ1VNYW9jWTl5cG5kci9vcmppWHdoZmZLck5YN2JqK1lWd3g0VTdiT1h4eVVYeHgrVmljYVh4eUNmaGtzL3BHbFlJRDNNeWx2REVtUEE1TEo4bGNNdy9ITTk4RXE3NU5Ienp1ZDJaLzZwNDU3ZkFQWitlQ3ptcjAxNEpQUFM1NStSZkdCOTlLWnowK1RydXpUdFhGMkdITGRORnNYQjM2Yklzc1JkaXoyWHk4Q3pKcm5VdmN0YVhrKzNqcnFabzFXZkFJdXp3T1pPY3JnQ2RvaVF4MU5WK0llYk1vU3UvRGxWNVEvd1N1ZFp1V1lnd1A0cExpRW03Rm1xeldrMlNoeWQ1NGhhekx5OVhBMU9ZcWZCSUhmWGpJT0ZnMHBSK2ZiOWZWRERtQ0h1SzJ2ck9IZmRUY1BtTnU3SHVpazRKelBjQnZvUDZnOEYzOHV6Q2tPT0N6c1drc3lVYUtqMGZ1cDQ3cTdISml4RjBKWmM2TmJvL0YrMTcwaUZZVjNzK1Bnc0o4M3V2T2xRUnV6ZklpdVpCcDJzVys0dzduRC9TRHJhYUpCN29YRWJ3ZWFZbkw5cFMweHNxYUlGMXBTV2hBUHRmcWU0Q2wyTWx4dStNWUI3eW1FZm8razVzZHV4dlFkM3hqTDM3WlhJa2ZRVG5pMUtlZWJZdnlZR21rdTRxTzlobkh3eStUVEJieVRQR1EwV3JBbTVHUGE0clVtdDkwWmdVdXkvZ1RNdkhFQ1JkcWMxTWZnS1kySzA0Sk1odjZ0eFdTSmNDelczT0RPa1hpRUZlbU8zMUhGeldTNHlUa205TWFVMHdWeTNMdDJuTUN2YTNwRTEwWlEzZDAweW4vanBVYXZIK2ZMd2d0Z0xmNzRTNExOdXprNFJMSituNmlNZmZFYnBKQjB2YWtadm9yUTVuZU4wQ21DcHJBcHg5S1N4d3dtdHhUQmVkdEo2RTg2SUpjbGQrVFlYK3hQVDZoL1lHNUdkaTl0L0dUOGNyQXhicEJEMkF6N1JuaTNRRXlYVHFqem5BaUE0OHRqYUZPbDQrRHVycVVFSFZBbkdLRU9RU3V1K1l4K3UrQlhsalN0QVpaMXFvOWx1dGc4NC8vbHU2Yis5K2RNM0xZVnYrY1VEWCt4ZG5sRzQzNmp1NVZndnpnZHhEWFVXZDViNjIrZUZTT0F6R0o3WG4za1ZqbVlWd0MyV3dVa2R3Q3NWbHAxamV2dGo5aXVBUUR1RVBpc2pYOFJxSzdmWGVxb3RZR3U1TFNMcnpyY1o2U3c2SHlrMElNUW1wNlJpZ3ErVFFVSnJSM2poY2tiWGFYeTk3Q2IvaDI5QWorU0x0UHBOL1Q4bHg5blBhNVpyVi9NQlpZd2tkNkFKb09JQjlZUG1JbFFGNEk1U3BvMDNPV2Z3NXE3ZkJmbUl6T09BejdNM2Q3OXRUUlhQdGhYTHNyYm8vVkh2RlphVkpmcCtLV1FXNm9xR2hnRjVCTGdqbjloYVBaZnNlMFhwYWdvWGVqd2ZySVB4K0xQZW91U2d5QmNhZlczdkY1OEsrZVNteUI0R25xYmg4UFpGMXBwOWpYemlxQzZSVFhJckhLWlVIYkxjc3h2MUw3S3ZCQ3JEdCs5OFhja2lJZGtKbDhWblcxVzYyTjJaUnRDWlBhazROb1Y2OU5QL2drOUpmbXEzVW1VRGpPcWs2a1N5L2ZTUk9ORWxjV1RrK2Z2emJvZnJFY3FWa1h4RU1CdmhCRnZFUkFZL3c2TlMvNFBPTTFBSlpFMTBGdnVPcXJxeU8rNFFTTjdHa25wL3FZZ0o4dUhUdkJ4UUR3V0hacGJsOXlzbUZaUmo3RFgyR3Y1a2F2THloSEhLMFZ1OWxsejVaWE9UOFNlejBrcnlwU1NmREZLZlhWRmUwZEU0NXpUVThwVFgxMlc3VEI4L2pNbDNxZ1ArcUFQNXUxN3MwcHhyRWN6SXhvSVdtSm5raE0xcU5OZExkQmN2T0o0amZObGEwYTNXaC9EVndJS1pzY1pJVGFYUWVkYVUyZmVUQk5uUUsxSmRzMlcyVUR6cXkzSmZRWXRoK2h5TzFJcTF1dGdOSDQvQStMaFMvM3Q3UGRkaDdsT00yMXEzcWhIWTdOSU8ySkFwWWRtbGNQMTUvdWorTHpCL3BTSzZrYXBtZ0cyZTlPbFJDd0M5WWJxSGEyUkxkQ2JkOXlHY3FENFQvbG5EUkUyd3c0Nm9qSFJseitEbkFFcGhDZlhLd0R2cXNISDI1em9RbjUyVEw1cGxQekdXWHk2Y1U0UW9vMjNYdmxMektDZDBKTDlFbHFYRTMxaFZ1b3ZIeVNmaWJUalh1TkpycGxHMjZNajR2WDBsbmNuTC94d2FOaFV2TlRic1Z3cHcvRnNFMEVOODNTT2RPVEdkRk8rdXR4cFlraWlTMzB0emtkT0xIdGlRR1d1T0xNNW0xb1phZzdkeDRKOHpyNlp5UG1ieXhPSVg2eXRQMDVGRzdoM0hmYXhKeWdROG1leVlobTlaamFOczZkR3p4SWdlNVdmZGxiS2trUnFzMWJxREdIN3JQdHVwTHJaSHBGc3U0QVBDNmJuV3dOVjB4TUZxazdyZklYb0VhUytrK0hVTmtNY0pGZ1E2enhUdU9iczlyeitEN004MUZTTHRQOURCZ0o1MWRjL2JFN0dBQitCTUtZbkp5ODFyay9DaWU2OGptQUFqbXNPRHZ6OFVLdEJ0MWlkb0thVnNPTUJ6NFhHVXhZemF1TFhtaldOWEhSbjFqQ0Ixc1F3U3BMdGhseGtHeGpuMWtxS1JmeWFNSFBRMFc2ZTdISmhjS2h0Q1phMnJIZW5TSjd2b2F4YmpGcWk3Sk05T0pNYXFMOWozaG4wN2hBRWwrbDlncTVHd203em5YVkZRWU4xYTYwL0hKK0pFVHV1KzlSZWZqRTdDQUo3OXZpVTdJcDNlUkxoUzNQUVczVVlTYjZHVHNjbG44eGlXNnQ3UDVvdDF2VHpuN0JwckNZUnM5ZjZhbHo3RmxuSStGanJ4eHpLd1FCcVlOOVVPZEVHd0k2dFA5SEgrcWVQM1c0VjRxZTJOa3dWQ3BmYUYxZjNGK1IzUGw2cENmWVArYTFsc2Q1Rmd0ZFRabFloUmVrWTd4K2I1N0pjL0I4cldESldybVlId3JzMW1pSnJEa2VQSnJkdm43RjYzRDNJV05pSHNQQUlmVThMbk45VjduenZoaG1PWTh5UGRVd1g2c1k0TXRmZk53NGZwSjBvdHc3Ri8yTENINkhRSDI1cFM0VUVGODdRdnJqd1h4RDVoVGFyT3dQbmRQR2U2c2VJNWJwRWNqaVYydkVlbXZsZThMUU9MQXpDWXpJSzRvVDlNNFhHejNHRTdTUmRxU21vVjhiQjF3dEZRblE5L05IaXFnTDh2YnRBeC84TVYvZU11elhIdDl5L3VYcXgvK0VSalM0M1hFNVcwTDYwQ1B4QXZ3Z3h5UG8waXlxK0Z4dGtyR280L3UxWHBUY3pWaVo2VHlMU3kzb2tPZmx2alpKTCtrMWxkR0M2VzQ3MkMvRWt4Y2trc0JIQnoxY3dQd3NWdkpkMWpQUXY2NlVYK1NwNzNZZDhKKzFsSDhDc1VHa2xvZjBtdE1WOXUwSG10Rk9ZMWl2R3VWNW8yaVhNZjRnNzUzc1U3aHBUQXJ4VzNUczJOZmRaZHdYTlc4SS8wU3l2dkg5OXJNY1Bzenc3VXl0WXFhSUU5TXR4OE5GUlMwVzlyTTROZk1KbUljVXhNVDhDM1dKcjl1ME1kblVPLzBXOTBBNnVtcC9VdjZjNEQvcWVpS0dMQytTN1JtVEIycUhjcDlkZVRjYlhZUTdIRTJIbTlLc1UwWis1YndOYlpvUDFHSGNGOFJMaW0wR1BKcjdxamRYREJXczUxbllYTnFwamczZ0dOcmFyck5tZEdvODhuNzN3QTIwZUtia1ZHRUk2dFVyZ2plWVhwaXJLblRiMlF4VlVOM2pmTGNhOGtaMytGMjhsdGZJazZPYlFaWERrNThENG50bldmU0l6T1ZhKzNoKzBhNjJxOFI3aE9DYmRha1lseGxSWEZqNlhQTVVudW9ZT3hld1B2aGJlYVRucEZmenNzTnBiQUxTM3ptTUptUCsvdFNyT1V3eGozMW9VZFZRYnZDSDZwZEVvZG8xSmtQQ05oeHcvMU1ZZzZEdDR0TjBwN3hiNXI3S2U0UG5GV1RWWUt6aGVIM0lMOVc4TGUxb2pHTGNuNHI3VEdwbnlpajBEYzlFek5BeUpBeThWcFdqNS9LRTlSWURmclNhTW1ocHZhTXJsejlWSEF0a2FIV3EvWWc1bTFFcVZ3cDZVUFFzbnlEWDZQSE40b0w2R28vS0phdjNNRlhJS0dxSWNXNHRZMU9laUJrZitja01YSnl4dDg4WEZ4bVM4UXFId2YxMmJFWTVlT2dIb0RmZVB4M0JlV3lPcmJJWEYyT3A2RkVMdlhzR0xlRUZtWkxycGExSXdjVVA1K0xhVExPYzdBREtHNWtabmgxem1wZ3U1RFk3SS80czJQOFhFa1ArVWc3eGcxK3FsMUc0b2tkTXI3NEhSMHRzUWRJM2Y2QW5EUForRkRjUStTb3pEUE1IcWs1T0ZvM1UvSjhpbm13WUc1UHRJbUs1V2VoM3puaHpJSWNVd3BqVDkvTkk3VmRwSmNMc2ZXWm4xYXJEUlV1YURjbXRHOW1IT04rMVNVNUhBNm1RVnVTRjBOZW5FSk5rdG9kRDFEdjI3TkQrR09JM2N3QlpsUnJRTXlIMUpJVnhXNWdYNGJ5YWFiNmY0SnVvM3dmQWZVN1FGL0gvUm5KWjJtL01xa2RlUnU5dlNwY0c3OERWNW5VQ3hQc0dhdHpOOG41Rit2cllySjRLdWNjNGJZKzFjK0EvZGhrL05pMFhpWEp6L0pVOW9EakJEaFR5ZjU5TlhnT0ZaVUhncjk0QTV1ZUw0WVplTXpHS2dyYVZudjZMdTIrZjd3UEMvNCsxSUhUb0ppdCtqaW9jNGJYUTliZDVmZEFpWGhnU0hrYmpuTVBDZ1c0MjMvWk01cU9wMnhzOEQ2K2p1QWJwR1pnUUExSGpYRjlKM2hVZ3Q4aldNUEJrZDZwWlRBQTIvdjdHMzNtQUhvcEE0NjBTM3VweDM0a2l4RlIzaUZyd3pDSHB0UTh6bzlmT2laU0hEOVkzcmN1bnM5L1MrN05Jdm43WXZqQVVoeWRQeklteXJoR21oVHpYekszekhqRzVNaDB4WWh4NHlkMktOZ0JkTysweDVyYWlReWhnL2ZOeHFLNHdHTTQ3VFR2VGtySEZUcUwvK0x4YXJZMjN5eTFIK2hLRFYyNmJvTHh2andMY3BYVVYyVXhuY0JKVFRrRllaOWxlZTdoWE8wSTNSUUhUSXlqU3RtaUs5TGJRMHIxcUdFOE1rZnNnejAyYkZLZkNuMEh3VzViR2xFOUFQNlh3YzNESmRiYWlubkNpQ3lYblB1WWYyN0lUNUNoM0tmcXZKSjVTL2gwbUQxZit3K3BJeSt3TDVoZHNBbmlmajIwNWd2YitCRDNNMXh4Y2JuNVFFdUQxc21VOVhzN1hDNzNBZWRxSnBaUHVlcWFnUm10eHFZZzA5cUpPNmN2eVN0REVtdUdJaStzaG9oc3FSbWEwaG85cXRiU2RFTmtIdTE5TjFtYUF1VUVhdEdZMUlCd1l3eVZkV0FJRnRJYTdVVm5kYjZ2ZkVxTzh6Zys3M3c4VnB3WEVjcnE5MVIraXVTMXNKL3RHTmlHaVhPSS9TV3RQMkoxWXFsNml5TzlWbEp4eE9FZzdsZEM3NXZVREpFK2hSb3l2U2srQXhhWGltMzh1dXNsUmpxL1hnNlYvcWFrM2xFTm9UTTNKSEdTdytlbTdkZGN2MUtpM3dldTZCek9HWjVzdXlaam9qanJQSGJjRU5vVUIwNXlvSUEvbC9xMEhxaEFIWVVVMXlUQXU2VHh2KzFXZldsNnNhMmV4ck1Yc05kUHloV1NzUlNyR1NxSENUNEppMUt5eHVTU0dPQy9wSThBYXc0eVV5d1dVNklXNFlSK3NDZHhsUC8wdGYvSHp5cUxad0llY0VVVzlzZHZ5dUZTWHBMN2JkbWVyR2NLbk5GdWpkUTBTeWlJZTF1VFdrVFdwNUF6aFRveVhGSWZKQk1iYzBOaXZ3bXUwSFRsbGFWMEFzWnBabEdmcndnbU84YVJPVWxmMFZSL2JjN3crdGhHak8zYW9TdmpNU1Q0UnJEL0dmOGs0enJBZmtFSDBYTmd5dmg3aGdOU0sySTZqRGNCK0YwMi8zQ0cvREtjSWN6dmZTWTVodjE2dUJTdUwrR1ZKblU5cmU0WTdMSVlSMHM0dGROK1dWd0RoSCtUOFdHaFptZzZWUHVUVkIwVFlLZ29wb0w0cnVsZVJVb04remdJMjY5RC9nQkhVZkpNNksxcENEM2dWRFZiVHpUK2puMC93dU51Q0ZCUFRQc214RndIbXlGd1ZyRWFTb2pCd0w1bVhOUnByRm1LSndEdnRiZ082bUtjZ1BsNVp6Wmdna1Y4WnR6eE9aNk9JTVZiZnRndWJYV1A4czRYcjVHdTR6bWFXSkk4ZlZMTGN3aytNVDZ3dUxjSHJBbDdSOCtNMlAxcGoxaUZReitmU3k4bEErVzVWbHVaUEYrMnQwMVc3b0FQT001N2w4cmxGSTBabGV1RkEvdXE5Qm9QZUhsbDdlYUtUR1NaeE5UNEZNZkhrWDVncDQzZlBxR3Z4b0RHOVFoZjdRUWx0WTdZejRkN0J1MVdEOXZBY09iM0tTWUIvS3NDbkFrMHQwaDV2Y1dJY1dRUXZVUXdncWZ3Y1JlTDU1YjNrMHJWU2w2aUJ2L0MzSldGK1g5VHV1blE3dzdYSXY0eXZISzh3YTg1UTVHL0dOakcyeXNYdS9yS2lJR2xjT2lKWDA5MGhjdjJsNG41ZWhsZlIzeXVwamxwQUorL244c0E3R2tTdzNSZjhKbkkrR1hqWGtaSm5tN1BtWFhVcnl3b0gyKzhEb2Q4bTMxeStVajVxZEtmN2I1UG5mWWVmOHJXVWJhZ0IrVkU0MS95bjNORHI0Tk0ydHNqZmM2emZNRlhwLzVwOU9UL2Z2WG51LzllZWJwclg5MWVtWE1yK0xEUmJTK2NMOXozanY5djl1L2dmYVM3Nk9yZGxhV0grdFh0MWVPZ0dqYmM1a3FYRTZPNkxUVlh1aUxmV0pLOEFDZkc2eTcweldRRGpWcUU0YnJoa2lCSSt4NDdVdjJsSVNjRDdFdXlxeXMxMGhoMVBFdkkxd0NBbUNXbmlsK0dPRjNRVEZOVDI2SEd5NHRIRnhiUHNSUVVRSEFVbnAwYVkydTRlbnh0Yng1Zjd4NWl3S3lUSXNWU3V3dmJiU0o4WDB1cExuVGw4d01BTytHWmRjOTBSYzc4NG8venYySDNTc1pHMzdXWk5LeWhDd2xLY2tBQXdXTWx2Zy9YeFovVDM2eU1saHdObGRYSGRNTWJCazR4OGJXQ0hBelZkdVo3ZkszSjk1WWc1UGVwaERjWUZVbFRRanBHQnJiRmM3SWVLdXVWTHQydm1iRFJaRTBpckpLNDBwUmEvZVVlS1YyT0pta3k0TkJ0NVpLOFd6VUZrZ2VuRXdxT0g1MTYzWEJGN0VSRXViVWNHNEsxTUtQNnpQb1N3RnkzSlhGaHRISUhFbTFZUTVVSUt6VEdTdVlWQUZ2WUNKUGtLSnY0T1F5UUc2cjFtWHlnbUt1b28vVWsxenR5NHN6VFp1M3lWb05JQUZjbFlFV1hObmVESUFJUXJ5aTFhbHpZUVoyQ0dCQy9TeUUyYVlHSzEwMDFVY2R6aXo5amhIM1dRbGRuV0FuVGRXNlNJdktZeEwyUFRBRFoxYUNCODFCaERTK29FN1ZMMlpPbTlKR21VS0lRY1BKNlM0MnZ6V3dJT2pBblo1ZVNyL2NNb1lPTng0WG1mdjdZbGlaVnExWGZmSFUrTHpVZVZSL2Q0TWFNZ0t6dTFlQzUwTUo2b2pWZFFuQzcxWmtOUGJrS3lYUytENFVkajBKdnBrWGN4SFI3UGphVWhrS2ZNOTJYSlY3YlI0WE1CUVJTK05ybTBlV21iU0dsS0xlTWxTT0h5NzdBYnRFazlIM1MxR2s0aUorUk5NSlB5VUdLMUhEUWwzc3ZBRzZPbXpjUnVZbEJNUGc3VXBDL3NGcTduZGdYUXZJWm1SRnBqSzhyTlpjR3FtWTVFanBrdVAyVndhTUZTMXdQK2ZVTWp3a09HcGNEeDlOa0JiMFFTUGk4ODVsUFBDSDRnd2I4TFhrRkJOQjdpdTBHeWsybThmOU9lYi9ubHRpd3dHTTNOajVyZ1ByeE1SSTlYWDFLemgrK3R6UVVqak5jVkxVSFdJNXEyQ0IyTExXL05MM3VVaVBGUEV1VFI5NmpRb3UzSmZuVmFtSDlJVTVNYVJxQ3ZMblFPQURPTmtONWVxVmdnQkFDdDYzOVJzSHVZRkk5ZDg2VkNaWVN3MkhiS0Rxa2g3bG5JTU5NblBFVkNZTEdoaDFKQ0dFbmUyQ3hnbXhXbElsbEF0bXQrdExjRTdTeHBNODBZRkhiNFp3V0FDYkRHdFNxTDBJLzBwUm1pT2VyT0FGcWNnNzJWZGpmenhhY0QxeGNPSmMvZndDd0FiOTlHZys5emxMbjl5ZFRpd1pOc0xOcWdiUFZYSlZNV0RZTVhxeGlPUm1xZDZsQWRYT3E0WDBzZEdQOXI2bVRXQzhmRzNmSllPc3JYaDhXcENnNS9pL3BhM2NFZkVqZ01LOC9wQjVKS0xyb2RYaVVoRHhwZFB5R2N4QWFmTDhzd0tpSHJ5RkV1aDNPY1BzQklYT2l6aElGMGo0U01rdGt0L3JJZEdzVG8zRWhRSW9rcm5TbDkyUzZzcXVyNDVMQWh2N1NsTkRyUzZ1RE5CZmRwTmF0cWltMUNTUTA0dTlFRi9hbzJxbGhld0ZmZHl4UTBXZUFLSEltak50ZXIyb3BIZlRvdEM5QXhGclVBYjhncVIwQjBSd3N0TnNHMGliWHBIVnZWdGZXdWFHN25nMmp1bThJdlNvaGl3d3lmb1loaWE5RFpRM2Y3MDl5a09RT0JVSXRqc3piQWRtcXp6UUp6cnFxL1Z5WW1GbVAvYWdYV3RnTHhiQzBrYU1nUjlvZVBXeEo0aHlQVzFkN0cwczVYdyt6KzF3b0NUVXpoUjZucVIwS1luc3BDYVJHRzFPUWtZbUkzNVJwTGtGcy96UkJzMk1wdGFsQlNWSGd1dGZnR0xDcmFyWHVHT2lORmc1ZVJyY1lpamc5WEFTNG82QVhYMFBlTVg2WHh3WnJkTUlBa2l2U1JDZlI0MzlSZlVCQUxpOHRPVENTaEZYaEFOeUFFSVErV2NvNllHZG5EQjdHOTJ3a0RZVXAyUDNraEZUSk9kd1BCcEJxeUdwWlM5TU5DcjlueWdiOXFxbDlJQ0xjcXd1VCsrOTcxNEpGYnZHK2JXT2QrYVNzWjBPMTEzazVtTmdwRzB3OFhPeHh5WWJacHRTTXJIdlJMZEVVWUdKNi9XOWFxZ2taOHlzWlVRdU5sN0ZnNTBKWFBpL2hPUTF1cWIwR29LdjNGNWFraXlycWdpN0pDOVpJNEp4bUFKYTBMcDdvYnZhN0w5R0s2VDRLeHVBbU9oL0hXcWdNdE1leTNPa3lJaGxzWDJ1U0hPbXFoclFHOFhYM242bHduK1JjSHRTQmtKNzZtdWZLS04zZi9hOUhpL2NMbmxmRlNJTXVTZUJYNTAzcDVoUmRvTHpjMzZSOXM4Z1FKa0RhWmJvaXAvRmp2SzZ6SVQ4ZW01STROYU1EamNBRmJiVS9JUWNOelY3MUJsbERJRDFYKzRTOGlLenRxOUVDSXJMei9UOSt6WmxDSDVuVFhxZmY3SlFGclg1aDQzaXFvdnNYTHdOY2hVYnpjQTJBUVdrc25JR1BDWUQ0R0lBVFNKWU1wVWx0c2hvbDlmMjhhRGVUUW5rR2luaHBkWmIyWGh2eVp4ZVd3UDY2c1V2YUp2U2RRT1pNWG56VmhTNzMxZm04MUNWeFkzMlpyUXloUTVwWnQzckxJUjl1ZXNyNDQyTWtndHg4OWVwTDAzc0tqcndySkxZTWFMVGFpelNsRDdIR29iTGVFS0x1ZTFwTWUvUFhPNE9PUHU5Q09vVTErOWtVaUw4MzQ4WkFqcWFzbDRSQUtvNWw1K3dLL093NmpmMkpnUUY1QndBRk1iRGR3eDdkc1lQWTZiaXRlWWw1LzVuSlFOZjNuTkNmTzk3NGc0N3NlWmpQQWJhaitoTStOelcxNzJzcUFMQUNjdDdWUEVMZ0pHOGVuZnF6cG1DN1gzdzFJekUwK05yTWtrUTQreUgyTGdISmRHUXBOY2ZneGJrWjNUeG9RbWRwcVhXcU82dXNjUUw0d3ZUOUkwdFpaOTdqY1ZDZjRQVzBhRTd0MlJXL21hUnAvZEpFVUNDVEtTVFMxTW5LZlBXaG9UazBwRzFNMHMwbVp1M0c1T05Ra1VjQWVIZWJlRjVIaGlSUENKblRkUHp0dVRydTB1WWtRNitIRE8vSngrTlQrWVNFVW9WbXhVQmlOTXM4MnhXanI4NGRaNlIxbTdTZURGMDV3TDZHTFNSRVVsK2RPdFpmVlYzcFRZeFdHdVM2SnllYUtpZ3hGRzVpZXRPUDJTUjdmUm5QaThPS296NlB5YnZKa1MwRU5FNTNOeldrSnQ1VG0wYzNZK2VKb3dFVUVIeXlvN3RGdThXSitCb05TTnc0TVJlajN0VmdGb3FZU09OWUVpdHVTeUhTVk5Ld2s1Q1dyY1pEVDJha2ZLUTVhS3JSVkFvSU8ybExNTWZRSE5pTTZ0ZzJlTFd5Ukd3aGswc2FueGpvaXVWYnJWNTNxUFRtZVJ2MEZMa3dYZVRwcmY1RzVkZVRJUi9DZXJlLzNJeTdhZjJJNWZ6VkgvZVV6Qm9TZXdiMFlMaUJ3aDRYNGkxanJPTXNDYjBPbFhWbVRnOFRDdGMzbHNLRlE3V0Q1WVkwSFk3SDJTWUZoQXJhUVA0NHFnK2VwczB2N1JiK25oYVd3bHFnUmJzVmZtbzMrbXhzQytKMzlsWkRwWWVLclBHVG9ybFlWMlhYR05aU0dpb28wSlNuUmJzaGdsNjFWWjhTQUZKU3YxZzJzYjVlTHpYYVhJTitINU1NNU1kOVlMM3JJUGZUSGMwckpmbkdiTkVjdWl5Uy9ZSEVsUzQxTjVvYWtyK2ZxMDZmTnZwdGUxV3k3NSsyMTdYN1hNLzREMnp2WUwxcThoQXpuVmt0dkJmalFySlQxNVh0WTd6L2NudjBaVHhTcTBDT2d2ZGtoK21VcUphV1lmSWJ0VHRtNzNWc1BWOElPSjZRc1FudERNRm4zQVRacVE4cy9GekkxVk1nYnRLMGIrOVlzUzdFTmkyQTB6TytWSFU4eERyZW94aUtGM0xQdmlSN3B0dWNab0dTa0plS0tJNWpSR1Z1UkpyZXlaOW84enV4UGUwakRaK1BmOGUxM0RrdnU1dE9nZTJ2WW45Q1hsaUo3VE9HUnBLdEtWbGoydXo3UjYvdlFLbHRMS2taR0syZVpBaWRyc0h2MXMva3JDWFhxQUpwZm1qVHY3OE5PaDNXdkI5MHhhRzEzdnpGMWhySXB6dElVMjdHOFZ5UkppMlFHOU94N2lQRU50Z0hpWTd0YlptUWJTNE5hYjIwMUNkNi94clN3YVlEc2lNb01xWkFRR3d6dUV5SDcxMUx1WU0wSG9Idm9xazkwUG03MW5DVTh4OU1RUTRmV3RoMmVxRzJGQ25TVVhrTmtTYUJ2WkVsaVhoZFA1bXV2TEdVZGZXYmV1TXdHUjIxWU0xUjIrT003ck1jcW9QcGJNdUh3ZWR5NDRack4veVRudGQrcmpwRHZ2bXFndzdaL1J4cTM2MkxudlZKVWZLSjlwMUVNQkNXTklGMUh5cHJsK1RxV0pFVGV4OVdjQTVuNFE0c3k1YXV1RThCUFluOHhrWHIzRVJYYXRXaGdnRERSQXN5YUc0WHo4L0xvbjFmUTFhVXdwMUZTYlAzb2Z1U0tycTYyV3ZIVThLd3I1b2lUMDJ1dnpTcVhDN09FZXYramFWVW9mRGtRZW9zTGFVMmZSamMrYnBTZ3lJRGs2ZHJMSFNnZ010RUlqUyt3emFueVlsVnZJZU5ackRwU3B6MU1KaU92emwzcTBKNkFUQkw0b2s2NGM0WkRsalRpVHF5cFI3U0ZBREhUcUJwQ0NFNERuU0ZtK0g1eU9rR3h4Qms3THVLbzBINzJEcSs1QnJyMFlhZVBkOFFyTGhKRmhDZk9EZmpaNEh1L2F6dFJva0NZdHZ1NFA2SHNXT1pycUxOa3l2NytTWnpHVDJlck1sL0RMNnpVUVZyb3F1RS9QVWJQZE5ac2JzcVVMSURyemZDTnZwUDNYZkpHc0c0NlR5dExVWG1kbUI5ZHR0VjhYN3FJME5xMXNBMnZrY0xBbER2b1hhakdzYUYvb3pvSVNiTnByRkxudTVEdFkzWE50UVVibWw2MDdFaG9WQlhENjFUYjJrb3NtUHcvVnFmK2pDNzFnanJTZW9MUVJPam5mdUs3MGU2b2xWVnZyYzB2UTRhQ2dSZnB3cDlQSmVCc3VtdURMazZleGpjL1ovMmwvdlZEenB6a3lZNW9BOEoxaTYzaitDZHNGL0QvRkFObjF0ZXY0aCtQSUJmYlk4dHRZZGxZNjRwOGdyclB0STBqalhpbE1OSHAzNXZ1c2kxN3VNNXczc2ZBY2FNRmVVMWNrM0U0aUkyS0x3TGgwcHRvdkZ5bE1aVjVuWG9TOHAzTnF0WTk2K082TS9NdTJDZkZ3cWlzcDkzUmxoM1doSUtOVmtFcktmaDl2QTVQR0xrUm16dGJUNXpQM0hrZE9oWnNtWkZkcUVaNXo0N29ySzU1eEpadVZ2c3R0SGxIMlczd2Z6blpDWWJRd1RaeWE0LzJGR3REaHJ5NG1MSVEwRXhheVo5VEtZZ1hwWnZhTklSc0R5SUhvMlgwVWF4Wko3VGhZM0RIYjczQWQrNGozV1Y5b0kyejVLWXpTY3gzMWppSm5aamtwSU50RER4V2VuMkVOWURRTkFoTkRsTmxiRU9RR2FyNzl1a0FhWFlkcW1mNExHMWZGbjlPbmJTSGRmTjJ6U3Q1TndCTEtQN2tvMDc1ZXpWN1ZoMGFyM2pCcys5d0JDZ2tTOHAvaUpFZWxCa1kvQ2Z4NW9yQysxV3JOY1ArVWRQZ3hkU29IMlNMUzBBa2NQRWFJcFF1S3lwdldwczk3UkM3RWRVTGJVcmpwdzI5K2pjT0NNNVdGTmJhQ3V1alcyang5ZTczVGIwb2VjMGQ5MFQvSmFQK0V3b0dBOFZXR09IVWViMzZjYmh0YTI4R3g2bm9UUWpMRWVHd2hyWk54ZnRMeThFZTNQZmZCb002c21ZSStMbnNGd1lFTDJxSFQ0aGIyc1gzOGR3N3ppZWxTTDBUc2ppR0VHd3JyYkhWcXNEL3Q3Z3BYOW83dzQweFpvUnZDaDVaNGpuN0lwdlNZazk4VUJpWFpEbkdpcHJiRmQ1UUhURzhvbUpURVNhMnVPTTFwUFlkbW5zcklGMU16bkhzUi9WSzdaZU04UFZscWV1RlNOZ3lJK1RZQzBMK3pIYnNRc2dub2JjNTlqa1pSVEh5RW16bTZ5L3cyd3RCVVhKbXQwODdNbVZXSG93TVh4OWJyMS9EWHd2U1pmWW9GNDdoRmQ5MFA3WWJuUStEcUZQTHhtU0diV0ptK3pKTTYwUmZ4L0daampoa0hJc3FlbVpVZnRqdXhrNDhFcW9TcStqWlRsSlNaYnoxYm5iZkIyUTZ6U2xQN09rcG1OSUx3NUxOWkc2dlU2a0tScGVici85Nm8vYnI5MVZNaGFvcjhhLy85UjJ0Y2pncS9pZWp1R0t3dU96NXJlZEZmN05FcTdEYWpqcWlQU2VNYjhRaEdDd3FjK09GeGVtSHQvVGlGVlpLM0FJdEFMZUcvZ0U0dElHL0F5WGlCYzhCOVVqZytjUTNpNlcyblVlOFp5MDBHcnZ0UjdlMHAwYVhPdGxyeDBORWxQSXpzQXBPZ1N1U2Q0cmxmNW9aOU8vSHFSRVlVNmdaNW8zZGJLMWtMbng0SG1JT3BBNjNEVWVlQmNGVGVFN3AvOEpTZ05VeWlPdVZqUGp4V3ZLbmducmszNVBPbCtxd01wdUpqdENveTlCRnNJemhlZWJydXdPbENlNnpxblF2MWZOdnJzYjk3MnBHOUlxSjFQeCs0ZVdzcTdxZUcxSVNqSjNqMlpnVUY0RThzNDMvMms3dVhkMFpkZDA1WTJPOThTWFJPMHlsYUxpdjF0c0QyQlZpazAwMkI4MC9abUNUN3BrYnJ2cGVVeXZJVFlKRytrMXp1elhPblpyTFBjbFRwZkYrK1N0MTlxMUlsM3BQeGxDbDY3MUdJOTNoZTloNDdGOXVRdmFqWTZBNzlWcjRQMEMzM1BaZXhBNDR4TXZMalFYZVhSOE1Ud2Q1cXdWT0ZCZVJmUVA3ZHZReHZjT2RRWDB5V28wd1BjWHNZbU54NFRJWElmV0tEdW5FOU8xa05XQzhScDJCRHFtUS9WYW5leHBPSjdvdkdNekFvNm1KQVdFeEVCVG10QnI1MkVBWXdnMHhjSXV0MlFJblhDb0Voa2w5NkptcWZjVXkrRklUc3RyWjBuTXROcUd2bmVrS1gxdXlNdmZjcCsvRHBYMUs5T3ZodFRjV1BlMXBYVmY0N0NNcTJvVmorUFY0TmRMYzhvdE5TbzNGRmJuTUptTTUyS1g3RG1ueVI0OWp0TDZ4Y25JeklDdVg2SUxWNW4wUE9oQ2RyYTBwemFQM1o4bTdia2dpOW45M2ZGTUYwMWZKSkhOeTAwc1c2QnZpT3haZUo2K1BPRTVnYk9qcDJidVFXQWU5eFQrVGVWTFMwb0NxQ3pMQzUydXBjbFBscWIzQkh2RFVOQUM1cXNGYzA3Q2RTNmFhaXFSS1RYN3JDcHducXA5R0s4aUJCazk5a1RrQjF4ZHNoZDduREhJNk1UTjMwckdvcE5rVERiY0NScGlmZDJhL2xRNSsvbzNsck00VGFYV3pEWkxTN2ZXVDRiVVhMQ1U3T2crU1ZXcWpZNzRkNUxOWHVNazJjejErRU1MMGxjeXRvdnBNOUt5UnUzVzlETmFuYVdoeUZWZGtqbDhkcmNiSFU2bmE5ZHBoWm56ZXpSZ3RpemRBMEpucGpYclMzWk8ybUNQM0VkL3d6TVkwZ09xa09FcW5wRVFCcmhIUzlNWnIvNVdNbm1hUFVqQ3Q0MzZxeUhnc2Zjb0pQZk83NzcyL1lmQlQ3VU4xejNuYjZWRFo0YmJpelNsdWRHb1BxVmgrdEdRRnlNejd0OFpwMnlOcnRLM0hxaFBZMGl5cHltMWFaL3loNUY1aGVmTUNGU2dCcDlCbVkvS1dlbDlid2gxdXE1a1RreFhubHBLRHozblBoL3l6V0JJMXNEQS9wY3A5TDhhUXYrcnBheUROdUpFUEk0aEx3YUcwQ0hsb3ZCdTFQZnhhRWlUK1RHTmVxcFBYSWVjcFYrR21UbE1aS2RYeGZzdVBXYmFVd3ptODRXbWo5clNlbVlvcUFwbDNIR3E4WmVRMWFqYitIdkxhcHkrNUluT3RwUjBhcXc1VlFmVEdZMXpJSTJYRjlxOXRqUmRia0xPZ0RhTVd5ZHdqd1Y4QnI2MExLcVp1UlZYVkZmVDkrOGdyU1cvYWkrNXo5M2V4SkI2NUgyaVRqQlVlOVZuVjZ3K2UzSmdORG9XT1Z0NlMwTVNJMUxLQjdxTzlrM3EwRFJLUFQ0YlUzRVRoNTZsUWtZV0V6c1JPUDVNWG81MFJjNmUyMTUvWmtscklsOVRGZytyTy9hZ1RtQjRnMS9GejM2SnovanVjenVXejYrdE41QlBzQ0VvVlJLMXVhRnZMb0dZMHJWTXpqdUQ2TFlBMjlka0RPdmdHYUJEcUVyRzNsNk4xTGVTZWJ4V2R6Nk5LOFV3MlNLK2xTMVFxS1hLaVcyUHN3ckkxODArK1JvcW5TQW5LN3Q4NkxIaHlvaEF1ZXNUcTlXbmREQTNQOVhub2ZKVW8vYkl1TzJaY0k1M25kaVd2UGxWYk1sMERNL09sNkZodlRPbCsyMTY3Mnh4dzZWc3pwMHdQajRWazN6bS9vL2FhRS9UY1VpMTBRNFlwSE9FVmpFOGQwVDZNVktJY2Y5ekFvbnNmODVBNWJpVk14cmNpZDhHZCt2MlZsK0d2ZlpzL25kdStuc1dWOTkrMTIwYk9EMTNTVnFrYm1WbEw1TmFKT2U0Snk4QXFweEErVm5hYnZ3OGJmYjZ0RmVzSnNsVlBBZG0xQzVnVTB6MzJCVDlHVjREVGUzTXNJNDRZRnZFNmRGMnExY2w4QWs1WXBSVkQ2MjdXbS93YzJNSktkdGkzWTNlWmwrUnM1dWJHUTZlMHpyWWVnYlF6blZtZUMxQmozS2NtSjNIWnFUeGNqVVRxMjdrMXltSmdhZjFiLzU3U0FNN01CWmZWM3RWZzdlaW9jS05URldlZ0c2VFh2eHU0NmFHOVVvS3poTm84UDgrTWh2VGNUYU5pOWV5UGtyV3NqWXllVmpycWNtSmpxWDA1cHJhTnpwTmNRUzh0Ykk0TTd3K01yRTkyNnpPSGdiVEhYdGhsMjNUK1dTVForVmdiUFVFcnRFc1lodmZyODZ6T1ZpS0UrOHBlZldUNC9wRU50OVdacGRtcTN1K1BaelcvYTA4VGNWV3ZDSC8vVzRib3J3OHZocUN2TEJTS1d1MTBhRXc1YjdaOXJnRGNycTlsM2I2aWw3NENjYlY0c1IyT2wyZEtzbFNpOFJsbisvUDByZXNWejVRUkxUcWdhN0lVd3IvMmVnOFdwbVNQUDI1OGJDNzJJYnB2dDYvaWExc0NQV0w2OXN0bXlXclV6ZVdVdlZCZnFnL3g4b3hUVTZNMXlIMjU2TCtTQld3N01valNxR0lmYWZEc1FpM3VUS2w5VXhUbm5JNTN2elkya2ZIUnN0elJna2RYMjlrOGsxZVUvcHhiT1RRZnRobkExbEtqVUlZb1h3bXMyOXlzY1V2dTJPTGFhZzk2eTNhRzVtdERtZTRaODZmQnlXa0FGSEpuRHV0ck8vU2IrejAxd204a2VZZkdXUlVGVHJJOU9URldlT2F6cFpEcnd1bGpXMnA2UTJ4cnZYSzZvejJ4V3kwWCtoY2k3cUQvNjF6amRLVkxnMXBqVXduT2Q4eW55TVJ5ekhZTEZqK1lqaWhITU95TXRCVHlDRlJtT1VvcGxqbEdLWElSbTEweElOeVc5Ukd5MEI0TzF1MjJxRTk5K1FjM1hNYlRlMVhzUStuOHV1bHdZZWI4M1JCM0NzajdwRkh5OENDNG41cjk2RGZtdFpuQmRlUHduK1RrcUxNZGEvWXp6MEFpOFkrcXh4TVZVNkVlVk41dExBa09iTGNaa0JqaDRYOFdGWXFsYk5oRHVueSs2TzZYS0JsZ0p3b21DNnFwc3FtVGpwbjRuNm1MU3ZTMVg1VlUyNmN0SjljSUQ2MDNwZi9Ccmk2MmtPbWkvSzZzRUJlQitLUnBGemdsN0d4cHJHTjliWHg2OFdKaXVRY3p5NHRPVWxIaEo4SVpTK0pPUjZMdmZSSnJ1a0xrd2NvZVNNMHM1c0VTcHIwM01wRGVnMmx1WUJlaUY3WEtTSy8rM0xrQmVWM2I2NzhzUUV5RFBRWlAxZUd4ejlGaGlFSEo4Z2JTeEpEZW8rTkpUVmZRUmJvUFl3azU3RUF2YVNzSENMNzJzeVExdDlNL0h1MVQ4ZGVGOCtPbnhiZkk3QnVlSTlRcUQxZTAxR21IM0YwV09aTlR3NUluUDJnem04VXdBYlFYbGJzWE9zZXlGOTE0bDdZY2NsSzJnYk9ySE1XdWszd3ZoM09nRExBcEI4ZjluK2cxNGxUSDhndjZ5WXRpNWxxYWg5S0pOajVkdGl1ZmpuUHJsWmxaQ2t2UHpsbk1QeGJuUVVQcEJRR1NpZzFXWnhxV0E1YUlXQ3h2OGtyaCthVHpMWlhQU1J2d2xCQkJIZGVMSiswN2psbjZkc3Z0SVRYMWRUK3F5N0ptMS9HUHRpWWJ5RVRsL0d4eXVRVmFmbjlBL3c3RmVzZzVlRWp6WldyUTM2Q1VxVkdoMnpsQTdIb0RqSUZPYkJhaFhPUjYxNTBFZGw1SFNvOS95Zm51VytTUEhkWFNIQVk0NHZGN29ZZTlnOHU3cDhYeDJCU2VhRVVEaU02bmtNeXNkSFZHVHJ0dk54RkxkRmZXbnd0TUhqSVM5TG5uK2N2YVpJb0dDNzBTRWRhbzc3UzFQYVl4Y2JMeDVyR1o1MkpUMnJuVlNlOS9uNmRjL0Z0ZE9EYjVOS0xZelFKYlVSVEpIcERGbW03R3cwZHRBRmQ3QXNRMmdDaWJ6cW54RzYyOEUzNWZhV3AydXdpZmhyMGJnWi9xM1FNNE92Z0xMMDgwRmpmWmw2TWRQNVhxdlY1NGhMZFRQREhwRFpxa3JVTkNHWEFGNE92dWJyQzhFSjlwTGxOem1qMTJYNkJsamgwYlgyZ1AvMEp1WlVjRFFqUWcydHFaNlB5SGM0VURwN1pqcVgyYW1mNE14Rlo1ODVJZDBYSDVNVFlkanlrYytHM1VUMWxaNTZTRDhrK244bVpLbURaNlNGVDZCM2V5MTc2ZHlmbFBRNVNxeHg2ZjBvdFVuWlBSdDNHWmZZa25YOFNZNkh6UnVqSU90VmZLTWRSN2YxMWNoeEZiS2gwekQ2L2I4Nnh1d2w5enJrMjFyYitHSmxDSDU5TG0zTnppOGsrQTh3VjZZdDZ3cDZuY1J4SzNaVEhPQnlrcGpwbFhnbDFWSnBhQ21pa1F2Sjg4SEZLMm9ldjUrRVhudVI2NTZ1VG9WbHc3RUdNWS90VmNHSmNDbk56YzduenRZTk05UkxZaGJESW1Vcm9XbUtLeHJ5c0hhVHBPTkYzcHM4U0N2dk9VZmU4dUV2OTVYNzZzUzJ0OFg1ZURJWHBMNEUzL1BybWN2UUw1YmZkeWN3VStrdE42RXdNV1Z4YlNuTmhTU2pRQnVQVjQrdVVlMnlrYWFYVzZMRlJqd3hCcm1xRDQvS29DajNJbjJxdDNtam95YTg2TDFjUDZPL0NPVkJiQ01rWTFET3hYSy9keStqQ0hJM0xUNjVuNUZPMURwdTNpQUZkQnI5VlJnZlNtRjdqZ016bDF1RGMzQ0tMVjQ2d3pTZ1h3YSsycTJmV3pEd05ubjFvRjJ0STZIV294bTA3MmJzaDA0a3BiWDZWYzVhL0pBWW9XemZUUjBNZWhkQjI0d2ZVZHB1U0dHRjV3VFljVU45U3pNbEJuQU9sTk1KNnduRE5vbkxDWFVKT1dOdFRrN1phL1lWOHByZVJpUjhZWTQ1bGdTZnRiRldoVnpWZGVXSWNqak12VFVsZW5PSURzZHl3cGpRM0JuK1QwRFhtcUw0b1htRVVyemtuZ3IraE5jK3krOGc5aUY5QngxQVRSM0dkWUFhLy93QnhBcS82Y1BYbkgzKyt1eko5YitTTXIyNy9lNlhQSFB5WHZRN24rdDE4SEZ6ZC91dnErbnB1Qno1YTJyL2JhOTJkSWZ0M2p2LzB2dnErK3A2NzVjWFBIejlmNFh2a0x0RVI4bGZYeVBkbmhtNU9yK2YyMkFuQ2VaUzY5S2IyVVJDdi9uaDM1Ymo2Mkw2NnZjcDk5U0gwZlJSODJPajJyV1V2YlhUOWtSUDF6Nk9hYUF1ZitQOHZtT2g4N2VOdCtyT2FwWXVjYlF1Q2RmT1pGMi8wS2lkWW4yOTQ0ZWFUeFJuQ3FGcXRmcjRSaEJyUEdXTE4vRlQ3cVBNZjdhdDNWMDRRTE96NTFlM1ZKQXhudHg4K0pNTVFQbk9meGF0M1YvN01udXVoUDhjek03ZG55REgxNE9xVysvUGRWV0RQbDQ1cEIvZ2JVdzkxNUkrdmJxOStxM3p6SFM4TUt1SEVyaGdMQjRYWGpsZWgzMWYwRUQ0UFF0Mno0UE9KUGcrRDk1VytQVU82YVZkeTAxQlpPZUdrb2xjbWZoQldkTStxelB4NStQNjdaK296M1hDUUV6cDJjUHZkcTFTdUs0NTFXekh0ZVhqdDZwNCt0dWY0MHdxNS8yM2x2M043NXQ5V3ZsLzVwcE41U3pMWlpCVGZyOTVWUE4yMXMvZDVWMW5hODhEeHZkdEs5VDMzdnZvbnVmSGMxaTNIczRQZ3R2TGZsVzFNZkg4YTNGYis5Y2VmcWRFZ2YyRjVldWdzN2V2WitLenhaTzYwYzBUc2tZNDVuZmlMd0w1bTYzYmVjN2R1ZCtEaGM5dHlnb3M4TjN1bkE0OUVUbWdqNUY3a29mbDdIWGlzdlE3dHVhZWo2OEEyNTNZWW5QUFkvTDBPUEhhcEwxQjRUZlRWUlY1NTV3MTNER0RsejZmSTE2MzBYbk50QnptQnJjL055VGxEU04zbTREb2JjOXVjNk9GNUMweHZzdU5CVisrdWJFODNrRzFkM1liemhmMHVwK3RDMjUwaFBTVEs3dUF2RjNPMFM1M2VWRytxdGFzLzMxMjV1dWVNN0NDOHVyMjZ2cjcrN3YxV0dmaUx1V25mVmphNi9TRit6Z2VtWGFIZDFYZFBuemt5Ry9TUysrNU5IYys2cmZSMDF3NW11bWwvOTF3NzFDMDkxR0dKeUF0dmRQdWEzUVovcW51ZUgrcWg0M3RrSVN1VmlZM2M5OEhrQXo3ajhDQ3VaejV5ek9pMk1yWHQyWGZ2NEFEMW1YTndiQVB5NUR2VDlCZGV1SGVBK3N4aEg4Q2J3S2RlT0YrNFI1N1A1UFVTZzBodnB2SWpLYlJVQlVlU1hxL3NTRkpmSFJ4Ti9LOUxEQ2UrMldremt4L0xiNVhuaVYweGZTK2Mrd2paODhySVFTaW9PRjRsbkRoQlpRQXFFQTU2YkNYUWM3VkNGTlJpRHFMN2Z2OGI0WXVQdjhrMXZlMGJyblVEQnR6VlowZVgrWm9hUmdlWE83NmUvaGllamZYZWo3QzE4c2JXSG10cnAyTCtma1ExZnk5cWNoMnp1ZllhWFdjUDY0amxkZGowT3YvcEJleXZ2UWJZdVU4L1pvVWRNTVBPZmZSeFcreUFNWGJ1dzQ5YlpNZE1zbk5IVU5BdXl4aG11eTJ6YzBkeTBEemJaWitkdi9KN2piVHYzdmVyTTIyU2IvaWpJTFM5VVBiUndyVWJTSGZjUTZaSjdMdnZQUzFPTUt1Q21XM0NMM1hUdElPZzYxczIxbU45VzdlVXVSUGFYejNUL2dOL3o2NW45NTNiLzFuWVFjaitXNmtFb1QvWHgvWnRoWk9jSTFPRC94cjVjL2RDOCtQYWxxUC82cE5TUFRvcmVJa1BIT2x6UXpmZjY0dHc0cytkRFRFL3BwK0Q5NDcvSVhYWW8wVVEydk8rait5RGtwUStScjk3OHdXS1F4ZjZ6SkhtL21LRzN6Y2VESnZNOTQ3L0IzdFI5dUtWZjZWdlJyOWUybk1EZjRXY0lIeFhtZW1oT2ZtajhsdkY5MUNFeDFDSkw0a3FKbDdXaW1mYlZrQitlSVpKZWFrcFNsbWErK1ltR2NiaHlZbC85NjdDL3VsNDJBd3k5MHpXQ2lacis0SGZyNzVmN2JoL0xQTDV1NDN0Y01kZDdLWHRoUUdkbFIyM0k5L25ibVhPYlQyMDJUcHUzMVMzWENmQUswQVZWSHJtZHp4anFTUEgwa1BIRzFQREtXTlRCN2tyd0syOHJmd3JzeTc3Wnk0WlpVbG5vSUdkQUpQYXJ6TjdUbDhKLzE4UDRSejJ5UC9IYzkwTDM3K3g0RjBuRC96dTZlUHgzQjdEYmZzTFpCUHpPN25id01ZRDkrZE02MXhYWER3Rmo3cGhvMFFUVlNvN1JmWUR1N2w5SGZyWGlUZUVUZnB3dnJDUEhuUGJNMWwzd0dkeWdzcmNSeloycU95bFBZL2k1eWRxK3Mxbk1kNXFQM1Fqaiszd1hTV3phZDVWTEJ2Wm9mM0grYytQSC9vaENQVndrWDkySWVtLzdFbUQxOXZ4eG9VUG5PdmtiTVlDMHJkSDVLeWxrM0xnK2Zobk84VGc4T2tXTEl4WHZMSHAydThPT2VBcDNJb0RYY0FuLzYzU3h1dUZrT09OSzdwWFlRWTBGWStnMHVoL0NkNmxYeWNBZnpkV3FTendFTHl2M0hrUjJWR2drU0N2RTVCOTVnUVYrejhMWjZrajJ3c3JvWStmU3hYRU5iNlQ5LzVORnppSkRseDJQVE92Y05KQ3BpTllieEhEdXZCRXB1Mk9pKytNMU0xUG1NbE04TzBTNGJjZk1ZMlpVL1FOWnpUem5KOHh1UmRRNkVkOWh2M1JZS2JNejNNalpuNFFqdWQyUUhkOThDNFZjb29Qdlhja0VwVDZmeW9xa1BvVUd6UXJQY0kzbWVqaHd0bDVSQk96Y2Q5QmZYVEN6NVhvb3pOK1BPQjlLYVBtb0NXRHArbVBrNElkbDVpRjB1OSsrSTNadDdwbEpiN0dEcW1nemdRVGpzWE1nci8zbW5FbG5qcWIyMHZIWGgxMFl0aHo5ejV2anp0SXc0UTdIYmdkZHpGOWYyNDUzaEdIRGRsNllML2xQWGY1ZXZyTTJiVTZaQ0hlN3JITVFQdWo4bHNsOUN2bXhEYW54T0RDZm1Gc3ZtSG5adUY1Y0FwZHpPc21qd3dtL2dxYmlpQXIvM2RRSVY5dXkwcUJMWWsxcnoyL3RqMXJCcm1adDlpaWJFcXU0K2ZsZHF4bGovUUZDdmR2V01zSlRCOTdpQWNtaUwwQmNzeTl5emRkR1BiY3M4UGRXbXhWeERFNmtNZTkyRVFkQ0ZTaXRNdXV6MmJ2azFmQ0R6SjlkK1o3dGhmZUVqL2d0MG9Bcm4vRmlJZ2ZBTmRqR2RKbk14U0J4UGJCWWZBcnJqOVBPZDRCbmdMTE40TVBxVWpIZTllcTJPc1owaDB2cU5pNk9VbUZRZDcvSUgyN0w4UlU1aUdISGVPejdqeHlQQjA1RzN1ZXYvdGV0WFRoYytHUzU4OWJ6Tk5GWXByVVlOU0pzUnk4cThUSkx4SXBkUFZaOEE0TEo4MFBMQ0UvQUlGaytERXhOd3VmN2NjaU5QcHNGdXdZcFdYUGtCKzVPK0tscHovS2lDY3ErNnhYMzdqY1F6dzdYUG56cWVPTjl5dGMraHRJaXpqMkJlMmtQVXMrODYwM0Q0ZnZ2OWtaVWZIaVF5dDNrMS9ZTW90TnBFUG0yWnZHQW9vbWIwcDZEb1ZzNm9ONUNZYm5LWktmK0Y4VG0zM0pteEp5YzZFd1I1R0E5ZkZveDZuaHBOMHg2K1I1cDhhcmYwaThvc2pVRmRpQWw1Mjc4eUtiaFNidmJhZnNCMDNVMjAzUEJSM05ZOU8xN1c5ZXAxMm9uWTduNVdaeGw3ZDd3cVJtQWZNWHhSdGZlcDUvaEd3bXp6cHJMdC9jNWlpZWVFZ2xuaTg5ZlFYU0VhbW4veFZUUFNWVFpXOHZuejg1ZFZhd3V1R2tFeWFHdWdVVVJiSTMrclIxdjVrL0R4UE1DZmw2RW9ZemhqakIzOTlXUGxmWi8wTjlQcmJEYi9BcCtkMWhrS0EvRHdINENpOTM4Z1RRMi93MTU2QlUvY1FaZStXVUdjamNkZGM4cEdvYmtxbTR1UkYyelVYODJ4TTJnajZiQlNudDhTV095NXkwSVk1R1lmTW1GWnM2Vm5wMVcrRmdKc081SHRyamlONG5qR2IyYmFWdkV5K3I4bHRsOFBUb2hEYURjUUF5MHZmc3ltcnVoQ1NFbmx1S1haaXVBZ0xLSm8vZEpUMGgrQS9LbzhRSzNMTlNpVjhhL3BQUmZyM3RYMWNxcEVxTnl1bWo0MDJEMjhwSVJ3R2VDSjNKTDZ4SHhmUVh5S3I0NGNTZXI1ekFydmhMZXo1M0xMdnk4RksvNy9mdW4rOEgveDdjOStWMjQvN2YzNzcybjVOUm1JdTVFMFlOM3d2dGRaaDZvL25DdXd0NnZ0ZjMvZkMyQXFDMitMdFJRTStGajdXYXdGZCtxL2l1RTFaOHIvSjFabnVEaVRNS2s5OEd0bW42N3V6YjNCODV5RTQ5SUY3ZGhSYzZydjJGMloza085UDNRdDN4N0hsNmx0a2VTYzBSL2dNVjJMZVZuMUdBblI2R1BoOEhtZmZEQXdaejl6bzNZUHpGOVhXOGtYNy92LzZmYjErLy9MdDMxNzBmZkx0cjNQKy8yNzhsVmQ2Lzc2N3gzdjc1YkdFZ3g3ejI1ODdZOFg3ZlhjcTRmUlVXY1VNUDdOOC9MUFg1QitRWWVQSStNUHo4ZTh2WXZzUzF3N2xqQnRlNlpjMS92eFdyWWpYL20rL0ZxK20vWCsyNitFajFmdllpMjF0dUxRR1JtY3dNWjM5U3FTeDF0TENiYzkrOXpYOVRxWXdjRzFuTUpOcjU1VGM5bk56R1N1SzlsNVIwSmo5TXEvcjgwTkpISC9zVHkvODNlaForcnU2K21LN0FrZXZ6S3hPRStqeGM0RjFwMkxlZ1R0amlWMXhuVERERkZWUDNLcUUrdFN1MWl1dDRpOWdXWTMvd3VDVTczSnFZR2N6SGg0bXRvM0N5MmZvMmRZeG5QcmZuam04TmJOUDNyT0Myd21lL0hla09Xc3p0NThuY0RpWStzbTRyWEhaR2tMTzBQVHNJeUN1OTVVQ3h0dklYWVR6U2orbXY0d3EzRThhQnI0MHVOWXhzaVVVeVM2NnpKWWY0Z0hQOWVYUmJFYXJWYms1VGJSVm54QkkyVzl4V2FsVjMzNzArM21SdnRmK29BZVdKVmNTM3ViTjBrRDIyN3dOVFJ5Q0U5TVRMajBtM3Zub293bWRUMDBGMkVBV2g3ZVpQS1Joa25tWWkvY2VhKzdQYnlyL3VIaC8vU0g5RkVtTmR5S0x0MmJIcG1xTE11K09MaURwSTY5RGROd25kMmFIclUxK1RFZTA2Q1hjTlpMYXJCQ2ozSXBEMjYrMnRrem80VU51ZGhkRVhaMzViK2UrZnAwZGN5dHVmNTBNQmRzWk85bG1pNXhtUzZjRmUxSnJNQnNFS21aVFpTLzZ4Sy9mYWxmbUorbXNZbDd0R1Rhd3p5SjJWc2pOTjNaelkxNVl6SnpZZy9IZVhCanZacXZ0TEdtakZiS3o5TnRvTTJ3SUZMdWQraEVHemF6QS94YVE1WVNBbkdUVmNUZmg0TWF1RzR6Ly9mYzBhMk83SGJKcTlPdUZ5VnMzV09HS1RJM3Zyd05uWWozanhhZm4wNVF5WEEvbnk4b1pMSVVhWUVzWkxLdXY5TnNaTGVsUVhOVjZ5bFVXN2Fzd0o5NEJ0VG9PRis0SHlvTnhXdmw5eG4vUVJweHVjemZPaUlINGVWY1VSYjN3eWE3eGg2eFkvRWkyaEpsWS9mZFRGRytHelh2dHNHc1pIVHRlcjNLZWJUN1hQd2tlRG5VS0ZES2I4TVA4eG1QNUhES2Fra2pmNFBTOEV5YStRclZ2Mi9CcjJXRW5yaWhYd005YWczei9Zb1FsaE52ckJoelJEMEQvMjJULzIyZitBZlNiOVk1ejljc1ladSs2LzdPR2dsZDVsZnA1VFhlL2lPU0t6OHVjdll1aHRQelFtYkV0dGRVTDNsbnZ1SWJxM2sxUFE1UTNJNDZub0V0WmpHcGJ4TnVaalpyZ1h0Ujl6b0pCQ3hsenVtbitzdWIzV1hHTDkvQjN0dVMwNXVJaEI5NDg1OW91WVkzc1JOUHN5b2lsTXpUL20zQVhOT2Y0ZmMrNmZXRnVaV050Qlcra0FTVnJLaHBKamNqU0ZiUDVHbWh5dGlGMTFLdk5pbWhSc3llbG9OdEhqVVdteGViWUxZVW52K1NZTWpCTS9DTWxqZG9CK0hNdjJRaWRrR0RzQ0xTSUlnMzNZSXRlM1VyU3FRTFpPdVQydmJybDNWL0g0cjI2djJBdGMvZm4vQndBQS8vOVFJZGU2eTVnRkFBPT0=
kind: Secret
metadata:
  annotations:
    zaentrum.io/provenance: owned
  creationTimestamp: "2026-12-25T20:20:02Z"
  labels:
    app.kubernetes.io/managed-by: zae
    modifiedAt: "1798230003"
    name: zae
    owner: helm
    status: deployed
    version: "1"
    zaentrum.io/values-checksum: 5f5ab8fba437ce5e9b0edfb919d6156f
  name: sh.helm.release.v1.zae.v1
  namespace: zaentrum
  resourceVersion: "391"
  uid: eb896d26-09d3-4c05-9f8a-d16a18434ea6
type: helm.sh/release.v1
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    meta.helm.sh/release-name: zae
    meta.helm.sh/release-namespace: zaentrum
  creationTimestamp: "2026-12-25T20:20:02Z"
  labels:
    app.kubernetes.io/managed-by: Helm
  name: zae-templates-webhook
  namespace: zaentrum
  resourceVersion: "457"
  uid: 65c90d5e-921b-4e6a-bd57-c54d18c82a73
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    zaentrum.io/owner: postgres/main
    zaentrum.io/owner-uid: 3a6bc7f0-74c6-4cbc-aca1-2fff8b1146cc
    zaentrum.io/provenance: owned
    zaentrum.io/revision: U4NVDT6MGCYYTPGANDQOBOVJ6D
  creationTimestamp: "2026-12-25T20:20:45Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
    zaentrum.io/addon: example
  name: zaentrum-addon-example-bind.postgres.main
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    kind: ZaentrumAddon
    name: example
    uid: 5d7051fd-7a7a-4448-9ef7-3d127d48ec1f
  resourceVersion: "879"
  uid: c8f798bc-6e43-4ae2-a961-ee5cf804919e
type: Opaque
