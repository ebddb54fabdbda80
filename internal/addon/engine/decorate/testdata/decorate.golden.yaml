---
apiVersion: v1
data:
  a: bmV3
  b: a2VwdA==
  c: ""
kind: Secret
metadata:
  annotations:
    zaentrum.io/applied: b58f2b5999b96f6e6d5907803fbc3fb60776f8e49f3bcd6639abcd30c1af8dff
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: env
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
type: Opaque
---
apiVersion: v1
data:
  key: "10"
kind: ConfigMap
metadata:
  annotations:
    zaentrum.io/applied: d5b19583d16718832d8ef305fe89a1b609c4beb634ed7816ede99083013aaefd
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: config
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    zaentrum.io/applied: 977f1f3753c4cac7ab12c7043f7caac775b2441e726eb82d995c8e359c9a18e1
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: worker
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
spec:
  ports:
  - name: udp
    port: 53
    protocol: UDP
  - name: tcp
    port: 53
  selector:
    app: worker
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    zaentrum.io/applied: 93032751d6091a5af28824439cd92e9c9d0f3398688a42f08bacc80080f18a57
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
    zaentrum.io/component: own
  name: own
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
spec:
  selector:
    matchLabels:
      app: own
  template:
    metadata:
      annotations:
        zaentrum.io/values-checksum: c0ffee
      labels:
        app: own
        zaentrum.io/addon: example
        zaentrum.io/component: own
    spec:
      automountServiceAccountToken: false
      containers:
      - image: example/own
        name: own
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      securityContext:
        fsGroup: 1000
        runAsNonRoot: true
        seccompProfile:
          localhostProfile: x.json
          type: Localhost
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    zaentrum.io/applied: 5fe72984d3e2fb38340ea55eea3353908dc640d415e7fd48748c6b65354cc26e
  labels:
    app: worker
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
    zaentrum.io/component: worker
  name: worker
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
spec:
  replicas: 2
  selector:
    matchLabels:
      app: worker
      app.kubernetes.io/managed-by: Helm
  template:
    metadata:
      annotations:
        zaentrum.io/values-checksum: c0ffee
      labels:
        app: worker
        app.kubernetes.io/managed-by: Helm
        zaentrum.io/addon: example
        zaentrum.io/component: worker
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: OTHER
          value: x
        - name: LEVEL
          value: info
        image: example/worker:1
        name: worker
        ports:
        - containerPort: 80
        - containerPort: 80
          protocol: UDP
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      - image: example/sidecar:1
        name: sidecar
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - NET_RAW
          runAsNonRoot: true
          seccompProfile:
            localhostProfile: x.json
            type: Localhost
      imagePullSecrets:
      - name: pull
      - name: other
      initContainers:
      - image: example/worker:1
        name: migrate
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: tmp
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    helm.sh/hook: post-install
    zaentrum.io/applied: e44ad359ba2693fa313c18efcc0eba933f29c11d711344307b74ea7a91133ec8
    zaentrum.io/run: f6cd8418630f0e258de8c0f94d167e7e
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: setup
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
spec:
  backoffLimit: 2
  template:
    metadata:
      annotations:
        example.org/keep: "yes"
        zaentrum.io/values-checksum: c0ffee
      labels:
        zaentrum.io/addon: example
    spec:
      automountServiceAccountToken: true
      containers:
      - image: example/setup:1
        name: setup
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: example.org/v1
kind: Widget
metadata:
  annotations:
    zaentrum.io/applied: 015e9268932b2d33339fa08e596a883a4d5f57826635f532d5c228b52b30fb1f
  labels:
    app.kubernetes.io/instance: example
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: zaentrum-addons
    zaentrum.io/addon: example
  name: w
  namespace: zaentrum
  ownerReferences:
  - apiVersion: zaentrum.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ZaentrumAddon
    name: example
    uid: 11111111-2222-3333-4444-555555555555
status:
  size: 3
