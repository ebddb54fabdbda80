apiVersion: apps/v1
kind: Deployment
metadata:
  name: unconstrained-string
spec:
  selector:
    matchLabels:
      app: unconstrained-string
  template:
    metadata:
      labels:
        app: unconstrained-string
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/unconstrained-string:{{ .Chart.AppVersion }}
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
  name: unconstrained-string
spec:
  selector:
    app: unconstrained-string
  ports:
    - name: http
      port: 80
      targetPort: http
