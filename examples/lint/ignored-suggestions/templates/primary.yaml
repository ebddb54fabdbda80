apiVersion: apps/v1
kind: Deployment
metadata:
  name: ignored-suggestions
spec:
  selector:
    matchLabels:
      app: ignored-suggestions
  template:
    metadata:
      labels:
        app: ignored-suggestions
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/ignored-suggestions:{{ .Chart.AppVersion }}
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
  name: ignored-suggestions
spec:
  selector:
    app: ignored-suggestions
  ports:
    - name: http
      port: 80
      targetPort: http
