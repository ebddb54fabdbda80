{{- if .Values.tls }}
{{- $ca := genCA "ledger-ca" 3650 }}
{{- $server := genSignedCert .Values.host nil (list .Values.host) 3650 $ca }}
{{- $password := randAlphaNum 16 }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-tls
data:
  ca.crt: {{ $ca.Cert | b64enc }}
  tls.crt: {{ $server.Cert | b64enc }}
  tls.key: {{ $server.Key | b64enc }}
  metrics-password: {{ $password | b64enc }}
  htpasswd: {{ htpasswd "metrics" $password | b64enc }}
{{- end }}
