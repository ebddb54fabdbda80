pass:
- case: unset
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, uid: "", resourceVersion: null, managedFields: []}}
fail:
- case: an exported object
  objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: a, uid: x, resourceVersion: "1", deletionTimestamp: "2026-01-02T03:04:05Z", deletionGracePeriodSeconds: 0, managedFields: [{manager: x, fieldsV1: {"f:data": {}}}]}
  want:
  - "ConfigMap/a: uid not allowed (metadata.uid)"
  - "ConfigMap/a: resourceVersion not allowed (metadata.resourceVersion)"
  - "ConfigMap/a: deletionTimestamp not allowed (metadata.deletionTimestamp)"
  - "ConfigMap/a: deletionGracePeriodSeconds not allowed (metadata.deletionGracePeriodSeconds)"
  - "ConfigMap/a: managedFields not allowed (metadata.managedFields)"
