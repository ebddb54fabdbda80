{{- $tenants := include "vault.tenants" . | fromJson -}}
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  name: zae-vault
  namespace: {{ .Release.Namespace | quote }}
spec:
  parameters:
    - {name: tenants, required: true}
    - {name: namespaces, required: true}
    {{- with include "vault.source" . }}
    - {name: source, value: {{ . }}}
    {{- end }}
    - name: settings
      value:
        {{- include "vault.settings" . | nindent 8 }}
        namespaceLabel: {{ $tenants.namespaceLabel | quote }}
        reservedNamespaces: {{ concat (list "root" "sys" "audit" "auth" "cubbyhole" "identity") .Values.vault.reservedNamespaces | toJson }}
        deletionPolicy: {{ eq $tenants.source "namespaces" | ternary "Orphan" .Values.dataDeletionPolicy }}
        sso: {{ dig "sso" "issuer" "" .Values.tenantValues | empty | not }}
        slices: [core{{ if .Values.eso.enabled }}, eso{{ end }}]
  outputs:
    {{- include "vault.outputs" (list "Namespace" "SecretEngineMount") | trim | nindent 4 }}
    - {name: warning, apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, jsonPath: '.metadata.annotations.tenancy\.zaentrum\.io/warning'}
  gotemplate: |
    {{- if include "vault.source" . }}{{ .Files.Get "files/tenants.gotmpl" | trim | nindent 4 }}{{ end }}
    {{- .Files.Get "files/parent.gotmpl" | trim | nindent 4 }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: zae-vault
  namespace: {{ .Release.Namespace | quote }}
spec:
  templateRef: {name: zae-vault}
  isolateFailures: true
  parameters:
    - name: tenants
      {{- if eq $tenants.source "namespaces" }}
      value: []
      {{- else }}
      valueFrom:
        objectFieldRef:
          apiVersion: {{ $tenants.apiVersion | quote }}
          kind: {{ $tenants.kind | quote }}
          jsonPath: .items
      {{- end }}
    - name: namespaces
      valueFrom:
        objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: .items}
