apiVersion: apps/v1
kind: Deployment
metadata:
  name: port-mismatch-worker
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
        - name: worker
          image: ghcr.io/example/port-mismatch-worker:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 9090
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
