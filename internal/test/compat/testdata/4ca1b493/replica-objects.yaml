---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-02T19:37:56Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: testrecordrelease-disconnectedreplica-2
  resourceVersion: "1309"
  uid: 21a25551-b400-4e3c-a7c5-8c030c7af975
spec:
  deletionPolicy: Delete
  managed:
    instances: 2
  mode: managed
status:
  address: main-rw.testrecordrelease-disconnectedreplica-2.svc:5432
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: main
      uid: 7089495e-9644-4e53-a28d-9c074ef9b4e1
    ref: Cluster/main
  binding:
    name: main-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 1
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2027-01-02T19:37:58Z"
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
    lastTransitionTime: "2027-01-02T19:37:59Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-02T19:37:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-02T19:39:01Z"
    message: 'replica main-2 does not stream from the primary main-1; if it does not
      catch up, replace it: kubectl delete pvc,pod -n testrecordrelease-disconnectedreplica-2
      -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica'
    observedGeneration: 1
    reason: ReplicaNotStreaming
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-02T19:39:01Z"
    message: 'replica main-2 does not stream from the primary main-1; if it does not
      catch up, replace it: kubectl delete pvc,pod -n testrecordrelease-disconnectedreplica-2
      -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica'
    observedGeneration: 1
    reason: ReplicaNotStreaming
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:01Z"
    message: 'replica main-2 does not stream from the primary main-1; if it does not
      catch up, replace it: kubectl delete pvc,pod -n testrecordrelease-disconnectedreplica-2
      -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica'
    observedGeneration: 1
    reason: ReplicaNotStreaming
    status: "True"
    type: Degraded
  - lastTransitionTime: "2027-01-02T19:39:01Z"
    message: 'replica main-2 does not stream from the primary main-1; if it does not
      catch up, replace it: kubectl delete pvc,pod -n testrecordrelease-disconnectedreplica-2
      -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica'
    observedGeneration: 1
    reason: ReplicaNotStreaming
    status: "True"
    type: Reconciling
  databaseName: app
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 7089495e-9644-4e53-a28d-9c074ef9b4e1
    disconnectedReplica:
      name: main-2
      since: "2027-01-02T19:38:01Z"
    mode: managed
    objectUID: 7089495e-9644-4e53-a28d-9c074ef9b4e1
    provenance: owned
    ref: Cluster/main
  message: 'replica main-2 does not stream from the primary main-1; if it does not
    catch up, replace it: kubectl delete pvc,pod -n testrecordrelease-disconnectedreplica-2
    -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica'
  observedGeneration: 1
  phase: Progressing
