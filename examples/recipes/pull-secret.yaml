apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: pull-secret, namespace: zaentrum}
spec:
  parameters: [{name: config}, {name: namespaces}]
  gotemplate: |
    {{- range .parameters.namespaces }}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: regcred, namespace: "{{ . }}"},
     type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: "{{ b64enc $.parameters.config }}"}}
    ---
    {apiVersion: v1, kind: ServiceAccount, imagePullSecrets: [{name: regcred}],
     metadata: {name: default, namespace: "{{ . }}", annotations: {templates.zaentrum.io/ownership: Fields}}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: pull-secret, namespace: zaentrum}
spec:
  templateRef: {name: pull-secret}
  isolateFailures: true
  parameters:
    - {name: config, valueFrom: {secretKeyRef: {name: regcred, key: .dockerconfigjson}}}
    - {name: namespaces, valueFrom: {objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: ".items[*].metadata.name",
        labelSelector: {matchLabels: {example.com/pull-secret: "true"}}, fieldSelector: status.phase=Active}}}
