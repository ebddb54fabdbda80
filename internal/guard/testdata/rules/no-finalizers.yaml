pass:
- case: none
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, finalizers: []}}
- case: PVC protection
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, finalizers: [kubernetes.io/pvc-protection]}}
fail:
- case: PVC protection on another kind, or with another finalizer
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, finalizers: [kubernetes.io/pvc-protection]}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, finalizers: [kubernetes.io/pvc-protection, example.org/keep]}}
  want:
  - "ConfigMap/a: finalizers not allowed (metadata.finalizers)"
  - "PersistentVolumeClaim/a: finalizers not allowed (metadata.finalizers)"
- case: on an object
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, finalizers: [example.org/keep]}}
  want: ["PersistentVolumeClaim/a: finalizers not allowed (metadata.finalizers)"]
- case: on pods
  template: {finalizers: [example.org/keep]}
  want: ["finalizers not allowed (@.finalizers)"]
