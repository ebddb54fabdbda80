pass:
- case: none
  pod: {automountServiceAccountToken: false, volumes: [{name: a, projected: {sources: [{downwardAPI: {}}]}}]}
- case: on the account, which the operator switches off on the pod
  objects: [{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, automountServiceAccountToken: true}]
fail:
- case: mounted
  pod: {automountServiceAccountToken: true}
  want: ["mounts a service account token (@.automountServiceAccountToken)"]
- case: projected
  pod: {volumes: [{name: a, projected: {sources: [{downwardAPI: {}}, {serviceAccountToken: {path: t, audience: vault}}]}}]}
  want: ["mounts a service account token (@.volumes[0].projected.sources[1].serviceAccountToken)"]
