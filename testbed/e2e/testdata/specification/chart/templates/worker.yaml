apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-worker
spec:
  replicas: {{ .Values.worker.replicas }}
  selector:
    matchLabels:
      app: example-worker
  template:
    metadata:
      labels:
        app: example-worker
    spec:
      {{- with .Values.zaentrum.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
      containers:
        - name: worker
          image: ghcr.io/example/example-worker:{{ .Chart.AppVersion }}
          env:
            - name: OIDC_ISSUER
              value: {{ .Values.zaentrum.issuer | quote }}
            - name: KAFKA_BROKERS
              value: {{ .Values.zaentrum.events.brokers | quote }}
            - name: TOPIC_PREFIX
              value: {{ .Values.zaentrum.events.topicPrefix | quote }}
            - name: LOG_LEVEL
              value: {{ .Values.worker.logLevel | quote }}
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef: { name: example-env, key: database-url }
            - name: EXAMPLE_CONFIG_KEY
              valueFrom:
                secretKeyRef: { name: example-env, key: config-key }
          volumeMounts:
            - { name: media, mountPath: /media }
      volumes:
        - name: media
          persistentVolumeClaim:
            claimName: {{ .Values.zaentrum.media.claimName }}
---
# templates/secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: example-env
type: Opaque
stringData:
  database-url: {{ .Values.database.url | quote }}
  config-key: {{ .Values.config.key | quote }}
