apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: helm-hooks
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 1Gi
