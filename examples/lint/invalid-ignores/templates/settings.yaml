apiVersion: v1
kind: ConfigMap
metadata:
  name: invalid-ignores
data:
  KEPT: {{ empty (lookup "v1" "Secret" .Release.Namespace "invalid-ignores") | quote }}
