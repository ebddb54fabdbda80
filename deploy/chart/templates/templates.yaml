{{- if .Values.templates.enabled }}
{{- $ns := toYaml .Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templates, templateinstances]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [zae-templates]
    verbs: [list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-templates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: {{ $ns }}
---
# Collects the permissions that extensions grant.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-extensions
aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        templates.zaentrum.io/aggregate-to-controller: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-templates-extensions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates-extensions
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: {{ $ns }}
---
# Bind this role in every template namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-instances
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templates, templateinstances]
    verbs: [get, create, patch, delete]
  - apiGroups: [templates.zaentrum.io]
    resources: [templateinstances/status]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-templates-instances
  namespace: {{ $ns }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates-instances
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: {{ $ns }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-templates
  namespace: {{ $ns }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [zae-templates-webhook]
    verbs: [list, watch, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [zae-templates-keys]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [zae-templates]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-templates
  namespace: {{ $ns }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-templates
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: {{ $ns }}
---
# The controller moves the keys of a namespace's former tenant to this Secret.
apiVersion: v1
kind: Secret
metadata:
  name: zae-templates-keys
  namespace: {{ $ns }}
---
# The controller fills in this Secret and the webhook configuration.
apiVersion: v1
kind: Secret
metadata:
  name: zae-templates-webhook
  namespace: {{ $ns }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: zae-templates
---
apiVersion: v1
kind: Service
metadata:
  name: zae-templates
  namespace: {{ $ns }}
spec:
  selector:
    app.kubernetes.io/name: zae-templates
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
---
{{- $args := list "serve-operator" "--controllers=templates" "--leader-elect-namespace=$(POD_NAMESPACE)" }}
{{- $ports := dict "metrics" 8080 "probes" 8081 "webhook" 9443 }}
{{ include "zae.component" (dict "root" . "component" "templates" "namespace" $ns "container" "controller" "args" $args "ports" $ports) }}
{{- end }}
