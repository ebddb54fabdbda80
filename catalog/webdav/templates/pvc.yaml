apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: webdav
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: {{ .Values.storage.size | quote }}
