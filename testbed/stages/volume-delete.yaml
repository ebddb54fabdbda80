# Delete the PersistentVolume of a deleted PVC.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: volume-delete
spec:
  resourceRef:
    apiGroup: v1
    kind: PersistentVolume
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.spec.storageClassName', operator: In, values: [testbed]}
    - jq: {key: '.status.phase', operator: In, values: [Released]}
  steps:
  - delete: true
