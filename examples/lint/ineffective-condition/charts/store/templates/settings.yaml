apiVersion: v1
kind: ConfigMap
metadata:
  name: ineffective-condition-{{ .Chart.Name }}
data:
  SIZE: {{ .Values.size | quote }}
