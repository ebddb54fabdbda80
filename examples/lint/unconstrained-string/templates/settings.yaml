apiVersion: v1
kind: Secret
metadata:
  name: unconstrained-string
type: Opaque
stringData:
  KEY: {{ .Values.key | trim | b64dec | quote }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: unconstrained-string
data:
  EXTRA: {{ (.Values.extra | fromYaml).a | default "none" | quote }}
  WORKERS: {{ mul 2 (atoi .Values.workers) | quote }}
  NEW: {{ semverCompare ">=2.0.0" .Values.release | quote }}
  {{- if not (regexMatch "^[A-Za-z0-9-]+$" .Values.region) }}
  {{- fail "a region is letters, digits and -" }}
  {{- end }}
  REGION: {{ .Values.region | quote }}
  SINCE: {{ toDate "2006-01-02" .Values.since | date "2006" | quote }}
  TAG: {{ required "a tag is needed" .Values.tag | quote }}
