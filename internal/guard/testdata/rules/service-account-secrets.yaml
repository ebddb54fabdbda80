pass:
- case: rendered, or provided by the platform
  facts: {imagePullSecrets: [regcred], eventsTLSSecret: events}
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, secrets: [{name: own}, {name: events}], imagePullSecrets: [{name: own}, {name: regcred}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: own}}
fail:
- case: a foreign object
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, secrets: [{name: portal-db}, {}], imagePullSecrets: [{name: regcred}]}
  want:
  - "ServiceAccount/a: Secret portal-db is not rendered by the chart (secrets[0].name)"
  - "ServiceAccount/a: Secret name is missing (secrets[1].name)"
  - "ServiceAccount/a: Secret regcred is not rendered by the chart (imagePullSecrets[0].name)"
- case: of another namespace, and of another kind
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, secrets: [{name: own, namespace: kube-system}, {name: other, kind: ConfigMap}, {name: third, kind: Secret, namespace: zaentrum}]}
  - {apiVersion: v1, kind: Secret, metadata: {name: own}}
  - {apiVersion: v1, kind: Secret, metadata: {name: other}}
  - {apiVersion: v1, kind: Secret, metadata: {name: third}}
  want:
  - "ServiceAccount/a: must be the addon's namespace (secrets[0].namespace)"
  - "ServiceAccount/a: must be Secret (secrets[1].kind)"
