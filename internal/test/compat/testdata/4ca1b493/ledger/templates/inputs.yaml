apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-inputs
stringData:
  {{- range $name, $value := pick .Values "token" "pepper" "database" }}
  {{ $name }}: {{ $value | quote }}
  {{- end }}
