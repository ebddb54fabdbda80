{{- /* Access to any of these namespaces would let a tenant rewrite its own project. */}}
{{- $reserved := list .Release.Namespace (include "argocd.controllerNamespace" .) .Values.integrationConfig.namespace }}
{{- if not .Values.argocd.allowControlPlaneNamespace }}
{{-   $reserved = append $reserved .Values.argocd.namespace }}
{{- end -}}
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: {{ quote .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
spec:
  templateRef:
    name: {{ quote .Release.Name }}
  parameters:
    - name: config
      value:
        mode: {{ .Values.scaffolding.mode }}
        annotationPrefix: {{ quote .Values.annotationPrefix }}
        namespaceLabel: {{ quote .Values.tenants.namespaceLabel }}
        reservedNamespaces: {{ uniq $reserved | toJson }}
        defaults:
          {{- range $key, $value := .Values.project }}
          {{ kebabcase $key }}: {{ toJson $value | quote }}
          {{- end }}
    - name: tenants
      valueFrom:
        objectFieldRef:
          {{- pick .Values.tenants "apiVersion" "kind" | toYaml | nindent 10 }}
          jsonPath: .items
    - name: namespaces
      valueFrom:
        objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: .items}
    # Never add a defaultValue: an empty privileged list would open privileged namespaces to tenants.
    - name: integrationConfig
      valueFrom:
        objectFieldRef:
          {{- omit .Values.integrationConfig "resource" | toYaml | nindent 10 }}
          jsonPath: .spec
