apiVersion: apps/v1
kind: Deployment
metadata:
  name: go-formatting
spec:
  selector:
    matchLabels:
      app: go-formatting
  template:
    metadata:
      labels:
        app: go-formatting
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/go-formatting:{{ .Chart.AppVersion }}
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
  name: go-formatting
spec:
  selector:
    app: go-formatting
  ports:
    - name: http
      port: 80
      targetPort: http
