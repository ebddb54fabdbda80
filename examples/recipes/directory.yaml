# This keeps one ConfigMap with the address of every labeled Service.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: directory, namespace: zaentrum}
spec:
  parameters: [{name: services}]
  gotemplate: |
    {{- $hosts := list }}
    {{- range .parameters.services }}{{ $hosts = append $hosts (print .name "." .namespace ".svc") }}{{ end }}
    {apiVersion: v1, kind: ConfigMap, metadata: {name: directory}, data: {hosts.json: {{ toJson $hosts | quote }} }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: directory, namespace: zaentrum}
spec:
  templateRef: {name: directory}
  parameters:
    - {name: services, valueFrom: {objectFieldRef: {apiVersion: v1, kind: Service, jsonPath: ".items[*].metadata",
        labelSelector: {matchLabels: {example.com/directory: "true"}}}}}
