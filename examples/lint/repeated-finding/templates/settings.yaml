apiVersion: v1
kind: ConfigMap
metadata:
  name: repeated-finding-{{ .Values.mode }}
  finalizers: ["example.org/x"]
data:
  {{- if .Values.debug }}
  DEBUG: "1"
  {{- end }}
  {{- if .Values.trace }}
  TRACE: "1"
  {{- end }}
  MODE: {{ if eq .Values.mode "broken" }}a: b{{ else }}{{ .Values.mode | quote }}{{ end }}
  {{- if .Values.trace }}
  finalizers: none
  {{- end }}
