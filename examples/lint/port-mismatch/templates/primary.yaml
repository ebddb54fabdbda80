apiVersion: apps/v1
kind: Deployment
metadata:
  name: port-mismatch
spec:
  selector:
    matchLabels:
      app: port-mismatch
  template:
    metadata:
      labels:
        app: port-mismatch
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/port-mismatch:{{ .Chart.AppVersion }}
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
  name: port-mismatch
spec:
  selector:
    app: port-mismatch
  ports:
    - name: http
      port: 80
      targetPort: 8090
---
apiVersion: v1
kind: Service
metadata:
  name: port-mismatch-api
spec:
  selector:
    app: port-mismatch
  ports:
    - name: http
      port: 8080
      targetPort: 8080
