apiVersion: apps/v1
kind: Deployment
metadata:
  name: unquoted-string
spec:
  selector:
    matchLabels:
      app: unquoted-string
  template:
    metadata:
      labels:
        app: unquoted-string
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/unquoted-string:{{ .Chart.AppVersion }}
          args:
            - serve
            {{- range .Values.stages }}
            - {{ . }}
            {{- end }}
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
  name: unquoted-string
spec:
  selector:
    app: unquoted-string
  ports:
    - name: http
      port: 80
      targetPort: http
