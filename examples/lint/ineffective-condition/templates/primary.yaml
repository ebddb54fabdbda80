apiVersion: apps/v1
kind: Deployment
metadata:
  name: ineffective-condition
spec:
  selector:
    matchLabels:
      app: ineffective-condition
  template:
    metadata:
      labels:
        app: ineffective-condition
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/ineffective-condition:{{ .Chart.AppVersion }}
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
  name: ineffective-condition
spec:
  selector:
    app: ineffective-condition
  ports:
    - name: http
      port: 80
      targetPort: http
