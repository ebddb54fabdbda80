# Rendered objects in no particular order, each with something that Decorate has to deal with.
apiVersion: batch/v1
kind: Job
metadata:
  name: setup
  annotations:
    helm.sh/hook: post-install # plain annotations stay
    zaentrum.io/applied: mine # ours
spec:
  ttlSecondsAfterFinished: 60
  backoffLimit: 2
  template:
    metadata:
      annotations: {example.org/keep: "yes"}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: true # the chart's own choice
      containers:
      - name: setup
        image: example/setup:1
status:
  succeeded: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
  namespace: elsewhere
  creationTimestamp: null
  labels: {app: worker, app.kubernetes.io/managed-by: Helm}
  ownerReferences: [{apiVersion: v1, kind: Pod, name: x, uid: y}]
spec:
  replicas: 2
  strategy: null
  selector:
    matchLabels: {app: worker, app.kubernetes.io/managed-by: Helm}
  template:
    metadata:
      labels: {app: worker, app.kubernetes.io/managed-by: Helm}
    spec:
      imagePullSecrets: [{name: pull}, {name: other}, {name: pull}]
      initContainers:
      - name: migrate
        image: example/worker:1
        securityContext:
          capabilities: {drop: []} # drops nothing, so it is no setting
      containers:
      - name: worker
        image: example/worker:1
        env:
        - {name: LEVEL, value: debug}
        - {name: OTHER, value: x}
        - {name: LEVEL, value: info}
        ports:
        - {containerPort: 80}
        - {containerPort: 80, protocol: UDP}
        - {containerPort: 80}
      - name: sidecar
        image: example/sidecar:1
        securityContext: # everything the chart sets stays
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile: {type: Localhost, localhostProfile: x.json}
          capabilities: {drop: [NET_RAW]}
      volumes:
      - name: tmp
        emptyDir:
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: own}
spec:
  selector: {matchLabels: {app: own}}
  template:
    metadata: {labels: {app: own}}
    spec:
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: Localhost, localhostProfile: x.json}
        fsGroup: 1000
      containers: [{name: own, image: example/own}]
---
apiVersion: v1
kind: Secret
metadata: {name: env}
type: Opaque
data: {a: b2xk, b: a2VwdA==}
stringData: {a: new, c: ""}
---
apiVersion: v1
kind: Service
metadata: {name: worker}
spec:
  selector: {app: worker}
  ports: [{port: 53, protocol: UDP, name: udp}, {port: 53, name: tcp}]
status: {loadBalancer: {}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: config, annotations: null, uid: x, resourceVersion: "1", generation: 3, managedFields: []}
data: {key: "10"}
---
apiVersion: example.org/v1
kind: Widget
metadata: {name: w}
status: {size: 3} # not known to be a subresource
