apiVersion: apps/v1
kind: Deployment
metadata:
  name: invalid-ignores
spec:
  selector:
    matchLabels:
      app: invalid-ignores
  template:
    metadata:
      labels:
        app: invalid-ignores
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      hostNetwork: true
      containers:
        - name: primary
          image: ghcr.io/example/invalid-ignores:{{ .Chart.AppVersion }}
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
  name: invalid-ignores
spec:
  selector:
    app: invalid-ignores
  ports:
    - name: http
      port: 80
      targetPort: http
