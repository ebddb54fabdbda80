apiVersion: apps/v1
kind: Deployment
metadata:
  name: no-endpoints
spec:
  selector:
    matchLabels:
      app: no-endpoints
  template:
    metadata:
      labels:
        app: no-endpoints
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/no-endpoints:{{ .Chart.AppVersion }}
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
  name: no-endpoints
spec:
  selector:
    app: somewhere
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: v1
kind: Service
metadata:
  name: no-endpoints-too
spec:
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: v1
kind: Service
metadata:
  name: no-endpoints-else
spec:
  selector:
    app: elsewhere
  ports:
    - name: http
      port: 80
      targetPort: http
