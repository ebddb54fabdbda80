apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {KEY: example}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {SIGTERM: {{ quote .Values.sigterm }}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec:
  selector: {app: NAME}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: {{ .Values.replicas }}
  strategy: {type: RollingUpdate}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: web
          image: REGISTRY/rollout:1
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env: [{name: VERSION, value: {{ quote .Values.version }}}]
          envFrom: [{secretRef: {name: NAME}}, {configMapRef: {name: NAME}}]
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
