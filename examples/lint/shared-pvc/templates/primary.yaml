apiVersion: apps/v1
kind: Deployment
metadata:
  name: shared-pvc
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: shared-pvc
  template:
    metadata:
      labels:
        app: shared-pvc
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/shared-pvc:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 8080
          volumeMounts:
            - name: data
              mountPath: /data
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
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: shared-pvc-data
---
apiVersion: v1
kind: Service
metadata:
  name: shared-pvc
spec:
  selector:
    app: shared-pvc
  ports:
    - name: http
      port: 80
      targetPort: http
