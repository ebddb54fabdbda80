apiVersion: apps/v1
kind: Deployment
metadata:
  name: secret-leak
spec:
  selector:
    matchLabels:
      app: secret-leak
  template:
    metadata:
      labels:
        app: secret-leak
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/secret-leak:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: TOKEN
              value: {{ .Values.token | quote }}
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
---
apiVersion: v1
kind: Service
metadata:
  name: secret-leak
spec:
  selector:
    app: secret-leak
  ports:
    - name: http
      port: 80
      targetPort: http
