{{- /* Shared by all operator stand-ins: an idle Deployment with the real operator's labels, and schemaless CRDs. */ -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels:
    app.kubernetes.io/name: {{ .Chart.Name }}
    control-plane: controller-manager
spec:
  selector:
    matchLabels: {app.kubernetes.io/instance: {{ .Release.Name }}}
  template:
    metadata:
      labels: {app.kubernetes.io/instance: {{ .Release.Name }}}
    spec:
      containers:
        - {name: stand-in, image: "registry.k8s.io/pause:3.10"}
{{- range $name, $kind := .Values.standIn.crds }}
{{- $live := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $name }}
{{- /* Never replace a real CRD. */}}
{{- if or (not $live) (dig "metadata" "labels" "zaentrum.io/stand-in" "" $live) }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ $name }}
  labels: {zaentrum.io/stand-in: "true"}
spec:
  group: {{ (splitn "." 2 $name)._1 }}
  names:
    plural: {{ (splitn "." 2 $name)._0 }}
    kind: {{ $kind }}
  scope: Namespaced
  versions:
    - name: {{ $.Values.standIn.version }}
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
{{- end }}
{{- end }}
