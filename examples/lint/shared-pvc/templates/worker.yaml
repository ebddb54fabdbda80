apiVersion: apps/v1
kind: Deployment
metadata:
  name: shared-pvc-worker
spec:
  selector:
    matchLabels:
      app: shared-pvc-worker
  template:
    metadata:
      labels:
        app: shared-pvc-worker
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: worker
          image: ghcr.io/example/shared-pvc-worker:{{ .Chart.AppVersion }}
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shared-pvc-index
spec:
  selector:
    matchLabels:
      app: shared-pvc-index
  template:
    metadata:
      labels:
        app: shared-pvc-index
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: index
          image: ghcr.io/example/shared-pvc-index:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 8080
          volumeMounts:
            - name: index
              mountPath: /index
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
        - name: index
          persistentVolumeClaim:
            claimName: shared-pvc-index
