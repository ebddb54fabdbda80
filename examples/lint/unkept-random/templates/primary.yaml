apiVersion: apps/v1
kind: Deployment
metadata:
  name: unkept-random
spec:
  selector:
    matchLabels:
      app: unkept-random
  template:
    metadata:
      labels:
        app: unkept-random
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/unkept-random:{{ .Chart.AppVersion }}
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
  name: unkept-random
spec:
  selector:
    app: unkept-random
  ports:
    - name: http
      port: 80
      targetPort: http
