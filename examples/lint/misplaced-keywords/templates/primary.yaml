apiVersion: apps/v1
kind: Deployment
metadata:
  name: misplaced-keywords
spec:
  selector:
    matchLabels:
      app: misplaced-keywords
  template:
    metadata:
      labels:
        app: misplaced-keywords
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/misplaced-keywords:{{ .Chart.AppVersion }}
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
  name: misplaced-keywords
spec:
  selector:
    app: misplaced-keywords
  ports:
    - name: http
      port: 80
      targetPort: http
