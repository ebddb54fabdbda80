pass:
- case: the addon's, or none
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: zaentrum}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: ""}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: null}}
fail:
- case: another
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: kube-system}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: Zaentrum}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: "zaentrum "}}
  want:
  - "ConfigMap/a: must be the addon's namespace (metadata.namespace)"
  - "ConfigMap/b: must be the addon's namespace (metadata.namespace)"
  - "ConfigMap/c: must be the addon's namespace (metadata.namespace)"
- case: another for the pods
  template: {labels: {app: app}, namespace: kube-system}
  want: ["must be the addon's namespace (@.namespace)"]
