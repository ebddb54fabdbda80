apiVersion: apps/v1
kind: Deployment
metadata:
  name: duplicate-env
spec:
  selector:
    matchLabels:
      app: duplicate-env
  template:
    metadata:
      labels:
        app: duplicate-env
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/duplicate-env:1.0.0
          env:
            - {name: MODE, value: a}
            - {name: MODE, value: b}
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
  name: duplicate-env
spec:
  selector:
    app: duplicate-env
  ports:
    - name: http
      port: 80
      targetPort: http
