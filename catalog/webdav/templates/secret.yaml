{{- with .Values.password }}
apiVersion: v1
kind: Secret
metadata:
  name: webdav
data:
  PASSWORD: {{ . | b64enc | quote }}
{{- end }}
