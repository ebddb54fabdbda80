apiVersion: apps/v1
kind: Deployment
metadata:
  name: invalid-ci-values
spec:
  selector:
    matchLabels:
      app: invalid-ci-values
  template:
    metadata:
      labels:
        app: invalid-ci-values
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/invalid-ci-values:{{ .Chart.AppVersion }}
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
  name: invalid-ci-values
spec:
  selector:
    app: invalid-ci-values
  ports:
    - name: http
      port: 80
      targetPort: http
