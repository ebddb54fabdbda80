# zae addon init --update replaces this file. To edit it, move it to templates/.
# zae sends the addon's requests to port 80 of this Service.
# It has the selector and target port of the dependency's own Service.
{{- $output := include (print .Chart.Name "/charts/notes/templates/all.yaml") (index $.Subcharts "notes") }}
{{- $service := dict }}
{{- range splitList "\n---" $output }}
  {{- $object := fromYaml . }}
  {{- if and (eq (toString $object.kind) "Service") (hasSuffix "" $object.metadata.name) }}
    {{- if or (not $service) (lt (len $object.metadata.name) (len $service.metadata.name)) }}
      {{- $service = $object }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $ports := required "the dependency does not render its Service with these values" ($service.spec).ports }}
{{- $port := first $ports }}
{{- range $ports }}
  {{- if eq (toString .name) "http" }}
    {{- $port = . }}
  {{- end }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: "notes-primary"
spec:
  selector: {{ toJson $service.spec.selector }}
  ports:
    - name: http
      port: 80
      targetPort: {{ $port.targetPort | default $port.port | toJson }}
