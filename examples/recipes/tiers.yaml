# The label example.com/tier selects the quota of a namespace, and who may connect to its pods.
# An unknown tier is treated as free.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: tiers, namespace: zaentrum}
spec:
  parameters:
    - name: namespaces
    - name: tiers
      value:
        free: {quota: {pods: "10"}, from: [{podSelector: {}}]}
        paid: {quota: {pods: "100"}, from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}}]}
  gotemplate: |
    {{- range .parameters.namespaces }}
    {{- $tier := get $.parameters.tiers (get .labels "example.com/tier") | default $.parameters.tiers.free }}
    ---
    {apiVersion: v1, kind: ResourceQuota, metadata: {name: tier, namespace: "{{ .name }}"}, spec: {hard: {{ toJson $tier.quota }} }}
    ---
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: tier, namespace: "{{ .name }}"},
     spec: {podSelector: {}, ingress: [{from: {{ toJson $tier.from }} }]}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: tiers, namespace: zaentrum}
spec:
  templateRef: {name: tiers}
  isolateFailures: true
  parameters:
    - {name: namespaces, valueFrom: {objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: ".items[*].metadata",
        labelSelector: {matchExpressions: [{key: example.com/tier, operator: Exists}]}}}}
