apiVersion: v1
kind: List
items:
  - {apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant, metadata: {name: acme, annotations: {allow: "[]"}}}
  - {apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant, metadata: {name: typo, annotations: {purge: "True"}}}
  - apiVersion: tenantoperator.stakater.com/v1beta1
    kind: IntegrationConfig
    metadata: {name: tenant-operator-config, namespace: multi-tenant-operator}
    spec: {accessControl: {privileged: {namespaces: [^kube-]}}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: a-b, labels: {stakater.com/tenant: acme}}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {stakater.com/tenant: acme}}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: kube-system, labels: {stakater.com/tenant: acme}}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: home}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: api, namespace: a-b}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: a, managedFields: [{manager: kubectl}]}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: other}, secrets: null}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {a.b: "1"}, binaryData: {bin: aGk=}}
  - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: canary-value, json: '{"token": "canary-token"}'}}
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: widgets.example.org}
    spec: {group: example.org, scope: Cluster, names: {kind: Widget}, versions: [{name: v1, served: true}]}
