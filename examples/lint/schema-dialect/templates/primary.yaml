apiVersion: apps/v1
kind: Deployment
metadata:
  name: schema-dialect
spec:
  selector:
    matchLabels:
      app: schema-dialect
  template:
    metadata:
      labels:
        app: schema-dialect
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/schema-dialect:{{ .Chart.AppVersion }}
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
  name: schema-dialect
spec:
  selector:
    app: schema-dialect
  ports:
    - name: http
      port: 80
      targetPort: http
