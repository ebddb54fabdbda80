apiVersion: apps/v1
kind: Deployment
metadata:
  name: undeclared-required
spec:
  selector:
    matchLabels:
      app: undeclared-required
  template:
    metadata:
      labels:
        app: undeclared-required
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/undeclared-required:{{ .Chart.AppVersion }}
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
  name: undeclared-required
spec:
  selector:
    app: undeclared-required
  ports:
    - name: http
      port: 80
      targetPort: http
