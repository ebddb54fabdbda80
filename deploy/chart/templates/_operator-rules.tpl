{{/* The addon operator's permissions. docs/reference/permissions.md summarizes them. */}}
{{- define "zae.addonRules" }}
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddons]
    verbs: [get, list, watch, patch]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddons/status]
    verbs: [patch]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddons/finalizers]
    verbs: [update]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddonpreviews]
    verbs: [list, watch, delete]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddonpreviews/status]
    verbs: [patch]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumbackuptasks]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumbackuptasks/status]
    verbs: [patch]
  {{- if .Values.addonBackups.repository }}
  - {apiGroups: [zaentrum.io], resources: [zaentrumbackuptasks, zaentrumaddons], verbs: [create]}
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  - {apiGroups: [""], resources: [events], verbs: [list]}
  {{- if not .Values.services.apiReadOnly }}
  - {apiGroups: [services.zaentrum.io], resources: [postgresclusters], verbs: [create]}
  {{- end }}
  {{- end }}
  {{- if include "zae.certificateHosts" . }}
  - {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list, watch, create, patch, delete]}
  - {apiGroups: [cert-manager.io], resources: [issuers], verbs: [list, watch, create, patch, delete]}
  - {apiGroups: [cert-manager.io], resources: [certificates], verbs: [list, watch]}
  - {apiGroups: [cert-manager.io], resources: [certificaterequests], verbs: [list]}
  - {apiGroups: [cert-manager.io], resources: [certificates/status], verbs: [patch]}
  - {apiGroups: [acme.cert-manager.io], resources: [orders, challenges], verbs: [list]}
  {{- end }}
  - apiGroups: [zaentrum.io]
    resources: [zaentrums]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [serviceaccounts, secrets, configmaps, persistentvolumeclaims, services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [services.zaentrum.io]
    resources: [postgresclusters, clickhouseinstances, redisinstances, meilisearchinstances, gateways, chatuis]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get{{ if not .Values.operator.allNamespaces }}, watch{{ end }}]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
{{- end }}

{{- define "zae.leaderElectionRules" }}
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [zae-operator]
    verbs: [get, update]
{{- end }}
