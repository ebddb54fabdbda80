apiVersion: apps/v1
kind: Deployment
metadata:
  name: no-sample-value
spec:
  selector:
    matchLabels:
      app: no-sample-value
  template:
    metadata:
      labels:
        app: no-sample-value
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/no-sample-value:{{ .Chart.AppVersion }}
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
  name: no-sample-value
spec:
  selector:
    app: no-sample-value
  ports:
    - name: http
      port: 80
      targetPort: http
