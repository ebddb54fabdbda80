# The one place for secret inputs: a plan shows the names of objects and images, and everybody may read a ConfigMap.
apiVersion: v1
kind: Secret
metadata:
  name: "@NAME@-env"
type: Opaque
stringData:
  CONFIG_KEY: {{ (.Values.config).key | default "" | quote }}
  {{- with .Values.upstream.token }}
  UPSTREAM_TOKEN: {{ . | quote }}
  {{- end }}
