pass:
- case: none
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, ownerReferences: []}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, ownerReferences: null}}
fail:
- case: an owner
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: x, uid: z}]}}
  want: ["ConfigMap/a: ownerReferences not allowed (metadata.ownerReferences)"]
- case: one that is not a list
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, ownerReferences: {uid: x}}}
  want: ["ConfigMap/a: ownerReferences not allowed (metadata.ownerReferences)"]
  also: {wrong-type: ["ConfigMap/a: wrong type, must be a list (metadata.ownerReferences)"]}
- case: an owner of the pods
  template: {labels: {app: app}, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: x, uid: z}]}
  want: ["ownerReferences not allowed (@.ownerReferences)"]
