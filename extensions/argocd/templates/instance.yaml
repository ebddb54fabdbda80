{{- $tenants := include "argocd.tenants" . | fromJson }}
{{- $project := deepCopy .Values.project }}
{{- /* A project that outlived its tenant would keep the last namespace as a destination. */}}
{{- if eq $tenants.source "namespaces" }}{{ $_ := set $project "onDeletePurge" true }}{{ end }}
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
  isolateFailures: true
  parameters:
    - name: config
      value:
        mode: {{ .Values.scaffolding.mode }}
        annotationPrefix: {{ quote .Values.annotationPrefix }}
        {{- /* Other software may share a custom prefix, so unknown names only cause a warning until the admin lists those. */}}
        {{- if or (hasKey .Values "foreignAnnotations") (eq .Values.annotationPrefix "argocd.zaentrum.io") }}
        foreignAnnotations: {{ .Values.foreignAnnotations | default list | toJson }}
        {{- end }}
        namespaceLabel: {{ quote $tenants.namespaceLabel }}
        reservedNamespaces: {{ uniq $reserved | toJson }}
        defaults:
          {{- range $key, $value := $project }}
          {{ kebabcase $key }}: {{ toJson $value | quote }}
          {{- end }}
    - name: tenants
      {{- if eq $tenants.source "namespaces" }}
      value: []
      {{- else }}
      valueFrom:
        objectFieldRef:
          {{- pick $tenants "apiVersion" "kind" | toYaml | nindent 10 }}
          jsonPath: .items
      {{- end }}
    - name: namespaces
      valueFrom:
        objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: .items}
    # Never add a defaultValue: an empty privileged list would open privileged namespaces to tenants.
    - name: integrationConfig
      {{- if ne $tenants.source "custom" }}
      value: {accessControl: {privileged: {{ required "privileged is required" .Values.privileged | toJson }}}}
      {{- else }}
      valueFrom:
        objectFieldRef:
          {{- omit .Values.integrationConfig "resource" | toYaml | nindent 10 }}
          jsonPath: .spec
      {{- end }}
