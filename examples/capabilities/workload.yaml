{{- /* Shared by the workload stand-ins: an idle workload behind a Service, named as in the real chart. */ -}}
{{- $name := ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) (contains .Chart.Name .Release.Name) }}
{{- $name = .Values.fullnameOverride | default $name -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: {app.kubernetes.io/instance: {{ .Release.Name }}}
  ports:
    - port: {{ .Values.standIn.port }}
---
apiVersion: apps/v1
kind: {{ .Values.standIn.kind }}
metadata:
  name: {{ $name }}
spec:
  replicas: {{ .Values.replicaCount | default 1 }}
  {{- with .Values.updateStrategy }}
  strategy: {{ toJson . }}
  {{- end }}
  selector:
    matchLabels: {app.kubernetes.io/instance: {{ .Release.Name }}}
  template:
    metadata:
      labels: {app.kubernetes.io/instance: {{ .Release.Name }}}
    spec:
      containers:
        - {name: stand-in, image: "registry.k8s.io/pause:3.10"}
