# Provision a PersistentVolume for each PVC of the testbed StorageClass. The controller manager binds it.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: volume-provision
spec:
  resourceRef:
    apiGroup: v1
    kind: PersistentVolumeClaim
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.spec.storageClassName', operator: In, values: [testbed]}
    - jq: {key: '.spec.volumeName', operator: DoesNotExist}
    - jq: {key: '.status.phase', operator: In, values: [Pending]}
  steps:
  - apply:
      template: |
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: pvc-{{ .metadata.uid }}
          annotations:
            pv.kubernetes.io/provisioned-by: testbed.zaentrum.io/volumes
        spec:
          storageClassName: testbed
          persistentVolumeReclaimPolicy: Delete
          volumeMode: {{ or .spec.volumeMode "Filesystem" }}
          accessModes: {{ .spec.accessModes | toJson }}
          capacity: {{ .spec.resources.requests | toJson }}
          claimRef:
            apiVersion: v1
            kind: PersistentVolumeClaim
            namespace: {{ .metadata.namespace | Quote }}
            name: {{ .metadata.name | Quote }}
            uid: {{ .metadata.uid | Quote }}
          # Nothing ever mounts it.
          hostPath:
            path: /testbed/{{ .metadata.uid }}
