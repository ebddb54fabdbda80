apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  name: zae-vault
  namespace: {{ .Release.Namespace | quote }}
spec:
  parameters:
    - {name: tenants, required: true}
    - {name: namespaces, required: true}
    - name: settings
      value:
        {{- include "vault.settings" . | nindent 8 }}
        namespaceLabel: {{ .Values.tenants.namespaceLabel | quote }}
        reservedNamespaces: {{ concat (list "root" "sys" "audit" "auth" "cubbyhole" "identity") .Values.vault.reservedNamespaces | toJson }}
        deletionPolicy: {{ .Values.dataDeletionPolicy }}
        slices: [core{{ if .Values.eso.enabled }}, eso{{ end }}]
  outputs:
    {{- include "vault.outputs" (list "Namespace" "SecretEngineMount") | trim | nindent 4 }}
  gotemplate: |
    {{- .Files.Get "files/parent.gotmpl" | trim | nindent 4 }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: zae-vault
  namespace: {{ .Release.Namespace | quote }}
spec:
  templateRef: {name: zae-vault}
  parameters:
    - name: tenants
      valueFrom:
        objectFieldRef:
          apiVersion: {{ .Values.tenants.apiVersion | quote }}
          kind: {{ .Values.tenants.kind | quote }}
          jsonPath: .items
    - name: namespaces
      valueFrom:
        objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: .items}
