apiVersion: apps/v1
kind: Deployment
metadata:
  name: invalid-default
spec:
  selector:
    matchLabels:
      app: invalid-default
  template:
    metadata:
      labels:
        app: invalid-default
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/invalid-default:{{ .Chart.AppVersion }}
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
  name: invalid-default
spec:
  selector:
    app: invalid-default
  ports:
    - name: http
      port: 80
      targetPort: http
