pass:
- case: empty policy
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, annotations: {helm.sh/resource-policy: ""}}}
fail:
- case: keep
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, annotations: {helm.sh/resource-policy: keep}}}
  want: ["PersistentVolumeClaim/a: helm.sh/resource-policy: keep is ignored; the object is deleted with the addon (metadata.annotations[helm.sh/resource-policy])"]
