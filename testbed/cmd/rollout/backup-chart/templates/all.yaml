apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }} }
stringData: {DATABASE: {{ quote .Values.database }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ .Release.Name }} }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }} }
spec:
  selector: {app: {{ .Release.Name }} }
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }} }
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ .Release.Name }} }}
  template:
    metadata: {labels: {app: {{ .Release.Name }} }}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: web
          image: REGISTRY/rollout:{{ .Values.tag }}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            - {name: ADDON, value: {{ .Release.Name }} }
            - {name: STARTUP, value: 0s}
            - {name: VERSION, value: {{ quote .Values.version }}}
          envFrom: [{secretRef: {name: {{ .Release.Name }} }}]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }} }}]
