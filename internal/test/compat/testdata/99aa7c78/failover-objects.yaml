---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2027-01-03T14:40:48Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: main
  namespace: testrecordrelease-formerprimary-3
  resourceVersion: "1409"
  uid: dc87dd68-2ff9-4047-b1f7-f154470901d2
spec:
  deletionPolicy: Delete
  managed:
    instances: 2
  mode: managed
status:
  address: main-rw.testrecordrelease-formerprimary-3.svc:5432
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: main
      uid: 359c538b-a1fa-4dcb-8353-3c5809a58167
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
    lastTransitionTime: "2027-01-03T14:40:56Z"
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
    lastTransitionTime: "2027-01-03T14:41:08Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2027-01-03T14:41:08Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2027-01-03T14:41:28Z"
    message: a replica that was not known to stream became the primary, so writes
      may be missing; keep PVC main-1, which may have their only copy
    observedGeneration: 1
    reason: StaleReplicaPromoted
    status: "False"
    type: DatastoreReady
  - lastTransitionTime: "2027-01-03T14:41:28Z"
    message: a replica that was not known to stream became the primary, so writes
      may be missing; keep PVC main-1, which may have their only copy
    observedGeneration: 1
    reason: StaleReplicaPromoted
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:41:28Z"
    message: a replica that was not known to stream became the primary, so writes
      may be missing; keep PVC main-1, which may have their only copy
    observedGeneration: 1
    reason: StaleReplicaPromoted
    status: "True"
    type: Degraded
  - lastTransitionTime: "2027-01-03T14:41:28Z"
    message: the datastore cannot accept connections
    observedGeneration: 1
    reason: StaleReplicaPromoted
    status: "True"
    type: Unavailable
  - lastTransitionTime: "2027-01-03T14:42:27Z"
    message: a replica that was not known to stream became the primary, so writes
      may be missing; keep PVC main-1, which may have their only copy
    observedGeneration: 1
    reason: StaleReplicaPromoted
    status: "True"
    type: Stalled
  databaseName: app
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 359c538b-a1fa-4dcb-8353-3c5809a58167
    mode: managed
    objectUID: 359c538b-a1fa-4dcb-8353-3c5809a58167
    provenance: owned
    ref: Cluster/main
    replication:
      formerPrimaries:
      - name: main-1
        overdue: true
        pvcUID: 71c6f05d-ca4a-40e1-ad1b-d983702b33d8
        since: "2027-01-03T14:41:27Z"
      primary: main-2
    storage:
      class: testbed
      size: 1Gi
  message: a replica that was not known to stream became the primary, so writes may
    be missing; keep PVC main-1, which may have their only copy
  observedGeneration: 1
  phase: Blocked
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
  creationTimestamp: "2027-01-03T14:41:15Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    cnpg.io/cluster: main
    cnpg.io/pvcRole: PG_DATA
  name: main-1
  namespace: testrecordrelease-formerprimary-3
  resourceVersion: "1280"
  uid: 71c6f05d-ca4a-40e1-ad1b-d983702b33d8
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-71c6f05d-ca4a-40e1-ad1b-d983702b33d8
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
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
  creationTimestamp: "2027-01-03T14:41:16Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    cnpg.io/cluster: main
    cnpg.io/pvcRole: PG_DATA
  name: main-2
  namespace: testrecordrelease-formerprimary-3
  resourceVersion: "1290"
  uid: 807ec25e-e7f1-4874-8044-ba79111a76e8
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-807ec25e-e7f1-4874-8044-ba79111a76e8
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
