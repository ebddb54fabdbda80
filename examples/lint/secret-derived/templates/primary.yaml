apiVersion: apps/v1
kind: Deployment
metadata:
  name: secret-derived
spec:
  selector:
    matchLabels:
      app: secret-derived
  template:
    metadata:
      labels:
        app: secret-derived
      annotations:
        checksum/secret: {{ printf "%s of secret-derived" .Values.token | sha256sum | quote }}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/secret-derived:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 8080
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
  name: secret-derived
spec:
  selector:
    app: secret-derived
  ports:
    - name: http
      port: 80
      targetPort: http
