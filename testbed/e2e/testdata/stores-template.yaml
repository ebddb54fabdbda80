apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-stores
  labels: {templates.zaentrum.io/aggregate-to-controller: "true"}
rules:
  - {apiGroups: [""], resources: [namespaces, persistentvolumeclaims, configmaps], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get, list, watch, create, patch, delete]}
---
# Renders one object for each entry: a PVC, a Namespace, an owner of PVCs, or a child instance with entries of its own.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: stores}
spec:
  parameters:
    - {name: entries, required: true}
  gotemplate: |
    {{- range .parameters.entries }}
    ---
    kind: {{ .kind }}
    metadata:
      name: {{ .name }}
    {{- if .ownerGone }}
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gone, uid: 00000000-0000-0000-0000-000000000000}]
    {{- end }}
    {{- if eq .kind "ConfigMap" }}
      annotations: {templates.zaentrum.io/data: "true"}
    {{- end }}
    {{- if eq .kind "StatefulSet" }}
    apiVersion: apps/v1
    spec:
      replicas: 0
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
      selector: {matchLabels: {app: {{ .name }} }}
      template: {metadata: {labels: {app: {{ .name }} }}, spec: {containers: [{name: db, image: db}]}}
    {{- else if eq .kind "TemplateInstance" }}
    apiVersion: templates.zaentrum.io/v1alpha1
    spec:
      templateRef: {name: stores}
      parameters:
        - name: entries
          value: {{ toJson .entries }}
    {{- else }}
    apiVersion: v1
    {{- end }}
    {{- if eq .kind "PersistentVolumeClaim" }}
    spec: {accessModes: [ReadWriteOnce], storageClassName: unprovisioned, resources: {requests: {storage: 1Gi}}}
    {{- end }}
    {{- if .holdsOrphan }}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orphan
      namespace: {{ .name }}
      annotations: {templates.zaentrum.io/deletion-policy: Orphan}
    spec: {accessModes: [ReadWriteOnce], storageClassName: unprovisioned, resources: {requests: {storage: 1Gi}}}
    {{- end }}
    {{- end }}
