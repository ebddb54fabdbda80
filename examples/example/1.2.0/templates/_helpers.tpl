{{/* Common pod settings: a service account without a token, and image pull secrets. */}}
{{- define "example.pod" -}}
serviceAccountName: example
automountServiceAccountToken: false
{{- with .Values.zaentrum.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .Values.zaentrum.issuerHostAliasIP }}
hostAliases:
  - ip: {{ . | quote }}
    hostnames:
      - {{ (urlParse $.Values.zaentrum.issuer).hostname | quote }}
{{- end }}
{{- end -}}

{{/* Pod security context: run as an unprivileged user. */}}
{{- define "example.user" -}}
runAsNonRoot: true
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{/* Common container settings. */}}
{{- define "example.container" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: ["ALL"]
{{- end -}}

{{/* Platform settings for the primary and the worker. */}}
{{- define "example.platform" -}}
- name: OIDC_ISSUER
  value: {{ .Values.zaentrum.issuer | quote }}
- name: KAFKA_BROKERS
  value: {{ .Values.zaentrum.events.brokers | quote }}
- name: TOPIC_PREFIX
  value: {{ .Values.zaentrum.events.topicPrefix | quote }}
{{- end -}}

{{/* Secret inputs. */}}
{{- define "example.secrets" -}}
- name: DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: example-env
      key: database-url
- name: EXAMPLE_CONFIG_KEY
  valueFrom:
    secretKeyRef:
      name: example-env
      key: config-key
{{- end -}}
