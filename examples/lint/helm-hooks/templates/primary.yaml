apiVersion: apps/v1
kind: Deployment
metadata:
  name: helm-hooks
spec:
  selector:
    matchLabels:
      app: helm-hooks
  template:
    metadata:
      labels:
        app: helm-hooks
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/helm-hooks:{{ .Chart.AppVersion }}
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
  name: helm-hooks
spec:
  selector:
    app: helm-hooks
  ports:
    - name: http
      port: 80
      targetPort: http
