pass:
- case: rendered
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: own}}
  pod: {serviceAccountName: own, serviceAccount: own}
- case: the default one
  pod: {serviceAccountName: default}
- case: none
  pod: {serviceAccountName: "", serviceAccount: null}
fail:
- case: a foreign object
  pod: {serviceAccountName: zaentrum-operator}
  want: ["ServiceAccount zaentrum-operator is not rendered by the chart (@.serviceAccountName)"]
- case: by the older name
  pod: {serviceAccountName: default, serviceAccount: zaentrum-operator}
  want: ["ServiceAccount zaentrum-operator is not rendered by the chart (@.serviceAccount)"]
