---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T01:33:00Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: shared-keys
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1617"
  uid: e0f0c155-a921-4232-a994-155caef7fad9
spec:
  gotemplate: |
    {{ $name := .instance.name }}{{ $note := .parameters.note }}{{- $password := randAlphaNum 32 }}
    {{- $users := list (htpasswd "ada" $password) (htpasswd "bob" "fixed-password") | join "\n" }}
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-server}, stringData: {password: {{ quote $password }}, id: {{ uuidv4 | quote }} }}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-client}, stringData: {password: {{ quote $password }}, url: "redis://:{{ $password }}@db"}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-users}, stringData: {auth: {{ quote $users }} }}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: {{ $name }} }, data: {note: {{ quote $note }} }}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {{ $name }} }
    spec:
      selector: {matchLabels: {app: {{ $name }} }}
      template:
        metadata:
          labels: {app: {{ $name }} }
          annotations:
            checksum/users: {{ sha256sum $users | quote }}
            checksum/config: {{ print $name $password | sha256sum | quote }}
        spec:
          containers: [{name: app, image: "ghcr.io/example/tiny:1.0.0"}]
  parameters:
  - name: note
    required: true
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: 4HDAQR3MQF2TADOVYLOSDBV44M
    templates.zaentrum.io/checkpoint: '{"uid":"c3d449e5-5001-4d4b-9ac4-def63cc1cecc","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]},{"apiVersion":"apps/v1","kind":"Deployment"}]}'
  creationTimestamp: "2027-01-02T01:33:02Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: diverged
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1721"
  uid: c3d449e5-5001-4d4b-9ac4-def63cc1cecc
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-3/diverged
  - Deployment/testrecordrelease-templatekeys-3/diverged
  - Secret/testrecordrelease-templatekeys-3/diverged-client
  - Secret/testrecordrelease-templatekeys-3/diverged-server
  - Secret/testrecordrelease-templatekeys-3/diverged-users
  conditions:
  - lastTransitionTime: "2027-01-02T01:33:04Z"
    message: applied 5 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  - apiVersion: apps/v1
    kind: Deployment
  message: applied 5 objects
  messageRoutine: true
  objects: 5
  observedGeneration: 1
  phase: Ready
  random:
  - kept:
    - password
    - url
    kind: Secret
    name: diverged-client
    namespace: testrecordrelease-templatekeys-3
  - kept:
    - id
    - password
    kind: Secret
    name: diverged-server
    namespace: testrecordrelease-templatekeys-3
  - kept:
    - auth
    kind: Secret
    name: diverged-users
    namespace: testrecordrelease-templatekeys-3
  - kind: Deployment
    name: diverged
    namespace: testrecordrelease-templatekeys-3
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: W2L7HDFTJMSRS3CUS3XIDZ36LG
    templates.zaentrum.io/checkpoint: '{"uid":"a79a42d3-703e-4ef9-86ff-e334c8faa3c9","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]},{"apiVersion":"apps/v1","kind":"Deployment"}]}'
  creationTimestamp: "2027-01-02T01:33:00Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: equal
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1714"
  uid: a79a42d3-703e-4ef9-86ff-e334c8faa3c9
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-3/equal
  - Deployment/testrecordrelease-templatekeys-3/equal
  - Secret/testrecordrelease-templatekeys-3/equal-client
  - Secret/testrecordrelease-templatekeys-3/equal-server
  - Secret/testrecordrelease-templatekeys-3/equal-users
  conditions:
  - lastTransitionTime: "2027-01-02T01:33:02Z"
    message: applied 5 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  - apiVersion: apps/v1
    kind: Deployment
  message: applied 5 objects
  messageRoutine: true
  objects: 5
  observedGeneration: 1
  phase: Ready
  random:
  - kept:
    - password
    - url
    kind: Secret
    name: equal-client
    namespace: testrecordrelease-templatekeys-3
  - kept:
    - id
    - password
    kind: Secret
    name: equal-server
    namespace: testrecordrelease-templatekeys-3
  - kept:
    - auth
    kind: Secret
    name: equal-users
    namespace: testrecordrelease-templatekeys-3
  - kind: Deployment
    name: equal
    namespace: testrecordrelease-templatekeys-3
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/random: 8511c474448fe1793a7d7ef198c5369d698b1e3cf3c66b09dd61461f01661689
    zaentrum.io/applied: 52d32071ca2458b35f4fee8daeccc8cf8703bc791177d5bab1eeb35c25691854
  creationTimestamp: "2027-01-02T01:33:04Z"
  generation: 2
  labels:
    templates.zaentrum.io/owner: c3d449e5-5001-4d4b-9ac4-def63cc1cecc
  name: diverged
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1709"
  uid: dd61dfd3-627c-42f0-9143-3175c6b78590
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: diverged
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        checksum/config: a0ab37108cdbfe28fc4c85df74ea37f3f6fa4125624a93c363f4e6ab53cd1736
        checksum/users: 792eae2ff559aa374b17dc48dbbcbbc08cbd3165a058784a58c229be2c6da7ed
      labels:
        app: diverged
    spec:
      containers:
      - image: ghcr.io/example/tiny:1.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-02T01:33:04Z"
    lastUpdateTime: "2027-01-02T01:33:04Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T01:33:04Z"
    lastUpdateTime: "2027-01-02T01:33:12Z"
    message: ReplicaSet "diverged-7f7796dc5" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "1"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/random: 893070d1838a9c53ddd52c271658437635aa607167cbb3368d7e10f843b0c96b
    zaentrum.io/applied: d99c8cf253e1b230fe643000c8d17f8c1cef872d61d3e3365719a44780ec60e3
  creationTimestamp: "2027-01-02T01:33:02Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: a79a42d3-703e-4ef9-86ff-e334c8faa3c9
  name: equal
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1640"
  uid: 5de22f36-c3d2-49bd-8a1d-7a407eb6dc54
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: equal
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        checksum/config: 5d10af2570896a55a359688043c44849d3610d11c2546734d4b8e5a5f3955591
        checksum/users: 0e5294bbbd2361358f515437d7e782a0d212992f3f0c9ab37d258ba37932b8eb
      labels:
        app: equal
    spec:
      containers:
      - image: ghcr.io/example/tiny:1.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-02T01:33:02Z"
    lastUpdateTime: "2027-01-02T01:33:02Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T01:33:02Z"
    lastUpdateTime: "2027-01-02T01:33:02Z"
    message: ReplicaSet "equal-7687bb8446" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: v1
data:
  password: YTUzV2U1bWV4SVNxdEtlREdtZTZ2N0Y1UkdQZDhIRlo=
  url: cmVkaXM6Ly86YTUzV2U1bWV4SVNxdEtlREdtZTZ2N0Y1UkdQZDhIRlpAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-client
    zaentrum.io/applied: 4a2502780d08ae524a0f81aea1b1647766f5a434c11416ccdf48393e98fbc3f2
  creationTimestamp: "2027-01-02T01:33:11Z"
  labels:
    templates.zaentrum.io/owner: c3d449e5-5001-4d4b-9ac4-def63cc1cecc
  name: diverged-client
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1683"
  uid: 8c48c27c-9b76-451e-857d-8253c65c93e4
type: Opaque
---
apiVersion: v1
data:
  id: ZmZhMzUyMmMtNzMzOC00ZGUxLWE4NWYtYTMwZmRiMDgzMDg2
  password: c3R3V3RkcUZINWN1cHE1bk43TTd0dXFodmh5Rll2a3I=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-server
    zaentrum.io/applied: 16bc5b7dd40352950cc65b45fe7d6946d70768f4a5f199c5a2bc0f8ca6a03cf8
  creationTimestamp: "2027-01-02T01:33:04Z"
  labels:
    templates.zaentrum.io/owner: c3d449e5-5001-4d4b-9ac4-def63cc1cecc
  name: diverged-server
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1645"
  uid: a704098d-b8e5-416d-9200-9be5bb5011b1
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCRrWTRIMUxiUG5iZGgzamZwVXM0cTQuWnV1Vm5DQXI0MmROV25XWndlbHNIQ1dSZXV4T0o4Swpib2I6JDJhJDEwJHRaSkFWU1htMjVzb2xyN2RvN3VOcXUvSUNsMk9oSW85T2l2Z252WDcxQTJGMFhIZklXTmlX
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-users
    zaentrum.io/applied: 697b121ef5ea7a4542fdae7063f248396fcd8ee9c3962ff64fa98c9c0138e86e
  creationTimestamp: "2027-01-02T01:33:04Z"
  labels:
    templates.zaentrum.io/owner: c3d449e5-5001-4d4b-9ac4-def63cc1cecc
  name: diverged-users
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1647"
  uid: b2afa359-741b-4230-afc4-12fa1292b0dd
type: Opaque
---
apiVersion: v1
data:
  password: Z01hUHZRemxNeFhMWFlMY0cyakhZZFRDNkJwT3Z3MDE=
  url: cmVkaXM6Ly86Z01hUHZRemxNeFhMWFlMY0cyakhZZFRDNkJwT3Z3MDFAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-client
    zaentrum.io/applied: f7b7ddcb42bd0e24b3d02fa643749df40789a0e0a57655bf5193997138ee90f8
  creationTimestamp: "2027-01-02T01:33:02Z"
  labels:
    templates.zaentrum.io/owner: a79a42d3-703e-4ef9-86ff-e334c8faa3c9
  name: equal-client
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1622"
  uid: 184e41ba-bb19-4590-b98a-af2067897fa7
type: Opaque
---
apiVersion: v1
data:
  id: NWM0NzljMTgtZDM5NS00Y2E5LWI3ZTktM2NhNmQxNmZlOGVj
  password: Z01hUHZRemxNeFhMWFlMY0cyakhZZFRDNkJwT3Z3MDE=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-server
    zaentrum.io/applied: 1d012e8c2ac7dd97c6ad32fdee1bf25cee2a446ff3442a068996acd7afe14af8
  creationTimestamp: "2027-01-02T01:33:02Z"
  labels:
    templates.zaentrum.io/owner: a79a42d3-703e-4ef9-86ff-e334c8faa3c9
  name: equal-server
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1621"
  uid: 533a6f81-f18d-44e1-b50d-f616eca5d155
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCQ3UWFOR1c3SUMxRU5JejF6ZHFmLnUud2ZHUS5KN01jb2hIQlVPL1gvVllmRi9YNlo5clNqQwpib2I6JDJhJDEwJENINmo1RFdwbTFSeWhqZU1GS2svSmU0OHgxNW9SRlJuclpsd096TTNTMTJBUURvQkp6SEdx
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-users
    zaentrum.io/applied: 10f1c682509417b1ba1e29390d43f4621fb250ae6f7829673c0a73c9ed251fb6
  creationTimestamp: "2027-01-02T01:33:02Z"
  labels:
    templates.zaentrum.io/owner: a79a42d3-703e-4ef9-86ff-e334c8faa3c9
  name: equal-users
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1623"
  uid: bec920fc-3b3a-4d54-87ae-a10032a02946
type: Opaque
