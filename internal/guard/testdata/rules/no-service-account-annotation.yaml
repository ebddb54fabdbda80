pass:
- case: other annotations
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {kubernetes.io/description: x}}}
fail:
- case: token annotations
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {kubernetes.io/service-account.name: default, kubernetes.io/service-account.uid: x}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {kubernetes.io/service-account.name: ""}}}
  want:
  - "Secret/a: annotation not allowed (metadata.annotations[kubernetes.io/service-account.name])"
  - "Secret/a: annotation not allowed (metadata.annotations[kubernetes.io/service-account.uid])"
  - "ConfigMap/a: annotation not allowed (metadata.annotations[kubernetes.io/service-account.name])"
- case: beside an annotation that is not a string
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {x: 1, kubernetes.io/service-account.name: default}}}
  want: ["Secret/a: annotation not allowed (metadata.annotations[kubernetes.io/service-account.name])"]
  also: {wrong-type: ["Secret/a: wrong type, must be a string (metadata.annotations.x)"]}
