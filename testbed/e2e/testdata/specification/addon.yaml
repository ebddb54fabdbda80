apiVersion: v1
kind: Secret
metadata:
  name: zaentrum-addon-example-values     # must start zaentrum-addon-<addon>-
  namespace: zaentrum
  labels:
    zaentrum.io/addon: example            # must name the addon
type: Opaque
stringData:
  database.url: postgres://example:…@postgres:5432/example
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  name: example
  namespace: zaentrum
spec:
  chart:
    ref: oci://ghcr.io/example/charts/example
    version: 1.2.0
  values:
    worker:
      replicas: 2
  valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-values
      valuesKey: database.url
      targetPath: database.url
