{{- with .Values.password }}
apiVersion: v1
kind: Secret
metadata:
  name: webdav
data:
  RCLONE_PASS: {{ . | b64enc | quote }}
{{- end }}
