apiVersion: v1
kind: ConfigMap
metadata:
  name: unquoted-string
data:
  TITLE: {{ .Values.title }}
  COLOUR: {{ .Values.colour }}
  MOTTO: "{{ .Values.motto }}"
  {{- if .Values.mirror }}
  MIRROR: {{ .Values.mirror }}/files
  {{- end }}
  SAFE: {{ .Values.safe | quote }}
  SAFE_JSON: {{ .Values.safe | toJson | quote }}
  settings.ini: |
    # {{ .Values.safe | quote }}
    notes = {{ .Values.notes }}
    {{- range .Values.stages }}
    stage = {{ . | quote }}
    {{- end }}
