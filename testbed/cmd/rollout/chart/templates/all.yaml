apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {KEY: example}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {ADDON: NAME, SIGTERM: {{ quote .Values.sigterm }}, STARTUP: {{ quote .Values.startup }}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec:
  selector: {app: NAME}
  ports: [{port: 80, targetPort: 8080}]
  publishNotReadyAddresses: {{ .Values.publishNotReadyAddresses }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  {{- with .Values.replicas }}
  replicas: {{ . }}
  {{- end }}
  strategy: {type: {{ .Values.strategy }}}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: web
          image: REGISTRY/rollout:1
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            - {name: VERSION, value: {{ quote .Values.version }}}
            {{- if .Values.schema }}
            - {name: SCHEMA, value: /schema}
            {{- end }}
          envFrom: [{secretRef: {name: NAME}}, {configMapRef: {name: NAME}}]
          volumeMounts:
            - {name: data, mountPath: /data}
            {{- if .Values.schema }}
            - {name: schema, mountPath: /schema}
            {{- end }}
          {{- if .Values.probe }}
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
          {{- end }}
      volumes:
{{- if .Values.schema }}
        - {name: schema, persistentVolumeClaim: {claimName: NAME-schema}}
{{- end }}
{{- if ne .Values.strategy "Recreate" }}
        - {name: data, emptyDir: {}}
{{- else }}
        - {name: data, persistentVolumeClaim: {claimName: NAME}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
{{- end }}
