{{- $name := printf "%s-keys" .Release.Name }}
{{- $cache := randAlphaNum 20 }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
data:
  admin-password: {{ include "ledger.password" (dict "context" . "secret" $name "key" "admin-password" "provided" .Values.adminPassword) }}
  smtp-password: {{ include "ledger.password" (dict "context" . "secret" $name "key" "smtp-password") }}
  encryption-key: {{ randBytes 32 | quote }}
stringData:
  instance-id: {{ uuidv4 | quote }}
  hashed-key: {{ randAlphaNum 32 | sha256sum | quote }}
  salt: "{{ range until 12 }}{{ randInt 0 16 | printf "%x" }}{{ end }}"
  cache-password: {{ $cache | quote }}
  cache-url: redis://:{{ $cache }}@{{ .Values.host }}:6379
  app.ini: |
    [server]
    host = {{ .Values.host }}
    [session]
    secret = {{ randAlphaNum 32 }}
    [oauth]
    secret = {{ randAlphaNum 32 }}
    signing_key = {{ randAlphaNum 32 | sha1sum }}
