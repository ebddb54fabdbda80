# The rendered objects of a complete example addon.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: example
automountServiceAccountToken: false
imagePullSecrets:
  - name: regcred
---
apiVersion: v1
kind: Secret
metadata:
  name: example-env
type: Opaque
stringData:
  database-url: "postgres://example:change-me@postgres:5432/example"
  config-key: "c29tZSBrZXk="
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: example-config
  labels: {app.kubernetes.io/name: example, app.kubernetes.io/part-of: zaentrum-addons}
data:
  app.yaml: |
    listen: ":8080"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: example-data
  annotations: {example.org/backup: daily}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi
---
apiVersion: v1
kind: Service
metadata:
  name: example
  namespace: zaentrum
spec:
  type: ClusterIP
  selector:
    app: example
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example
spec:
  replicas: 1
  revisionHistoryLimit: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}}
  selector:
    matchLabels:
      app: example
  template:
    metadata:
      labels:
        app: example
      annotations:
        prometheus.io/scrape: "true"
    spec:
      serviceAccountName: example
      terminationGracePeriodSeconds: 30
      hostAliases:
        - ip: 192.0.2.10
          hostnames: [media.example.org]
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app: example}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: example}}
      initContainers:
        - name: migrate
          image: ghcr.io/example/example:4.1.0
          args: [migrate]
          envFrom:
            - secretRef: {name: example-env}
      containers:
        - name: example
          image: ghcr.io/example/example:4.1.0
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: MEMORY
              valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
          lifecycle:
            preStop: {sleep: {seconds: 3}}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/example, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: example-data}
        - name: config
          configMap: {name: example-config}
        - name: tmp
          emptyDir: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-worker
spec:
  replicas: 2
  selector:
    matchLabels:
      app: example-worker
  template:
    metadata:
      labels:
        app: example-worker
    spec:
      imagePullSecrets:
        - name: regcred
      securityContext:
        runAsNonRoot: true
      containers:
        - name: worker
          image: ghcr.io/example/example-worker:4.1.0
          env:
            - name: OIDC_ISSUER
              value: "https://media.example.org/auth/realms/zaentrum"
            - name: KAFKA_BROKERS
              value: "kafka:9092"
            - name: TOPIC_PREFIX
              value: "stube."
            - name: LOG_LEVEL
              value: "info"
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef: { name: example-env, key: database-url }
            - name: EXAMPLE_CONFIG_KEY
              valueFrom:
                secretKeyRef: { name: example-env, key: config-key }
          resources:
          volumeMounts:
            - { name: media, mountPath: /media }
            - { name: events-tls, mountPath: /events, readOnly: true }
      volumes:
        - name: media
          persistentVolumeClaim:
            claimName: media
        - name: events-tls
          secret:
            secretName: events-tls
---
apiVersion: batch/v1
kind: Job
metadata:
  name: example-import
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 3
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: import
          image: ghcr.io/example/example:4.1.0
          command: [example, import]
