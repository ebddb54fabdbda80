{{- $copy := .Values | toJson | fromJson }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: go-formatting
data:
  LIMIT: {{ $copy.limit | quote }}
  SIZE: {{ .Values.size | float64 | quote }}
  LABELS: {{ .Values.labels | quote }}
  TITLE: {{ printf "%d" .Values.title | quote }}
  FINE: {{ .Values.limit | quote }}
