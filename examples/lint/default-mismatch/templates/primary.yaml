apiVersion: apps/v1
kind: Deployment
metadata:
  name: default-mismatch
spec:
  selector:
    matchLabels:
      app: default-mismatch
  template:
    metadata:
      labels:
        app: default-mismatch
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/default-mismatch:{{ .Chart.AppVersion }}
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
  name: default-mismatch
spec:
  selector:
    app: default-mismatch
  ports:
    - name: http
      port: 80
      targetPort: http
