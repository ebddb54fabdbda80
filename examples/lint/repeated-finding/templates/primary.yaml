apiVersion: apps/v1
kind: Deployment
metadata:
  name: repeated-finding
spec:
  selector:
    matchLabels:
      app: repeated-finding
  template:
    metadata:
      labels:
        app: repeated-finding
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/repeated-finding:{{ .Chart.AppVersion }}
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
  name: repeated-finding
spec:
  selector:
    app: repeated-finding
  ports:
    - name: http
      port: 80
      targetPort: http
