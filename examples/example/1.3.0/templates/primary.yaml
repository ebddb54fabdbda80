apiVersion: apps/v1
kind: Deployment
metadata:
  name: example
spec:
  replicas: 1
  # Only one pod can mount the PVC at a time.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: example
  template:
    metadata:
      labels:
        app: example
    spec:
      {{- include "example.pod" . | nindent 6 }}
      securityContext:
        {{- include "example.user" . | nindent 8 }}
        # Makes the PVC writable.
        fsGroup: 65532
      containers:
        - name: primary
          image: ghcr.io/example/example:{{ .Chart.AppVersion }}
          args:
            - -addr=:8080
            - -version={{ .Chart.AppVersion }}
            - -data=/data
          ports:
            - name: http
              containerPort: 8080
          envFrom:
            - configMapRef:
                name: example-settings
          env:
            {{- include "example.platform" . | nindent 12 }}
            {{- include "example.secrets" . | nindent 12 }}
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            initialDelaySeconds: 10
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
            limits:
              memory: 128Mi
          {{- include "example.container" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: example-data
