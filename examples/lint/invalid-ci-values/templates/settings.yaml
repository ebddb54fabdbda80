apiVersion: v1
kind: ConfigMap
metadata:
  name: invalid-ci-values
data:
  LEVEL: {{ .Values.worker.level | quote }}
  SIZE: {{ .Values.worker.size | default 1 | quote }}
---
apiVersion: v1
kind: Secret
metadata:
  name: invalid-ci-values
type: Opaque
stringData:
  token: {{ .Values.worker.token | quote }}
