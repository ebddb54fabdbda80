# A deleted pod without a preStop hook terminates immediately. Finalizers still delay its removal.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-delete
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: Exists}
    - jq: {key: '.metadata.deletionGracePeriodSeconds', operator: NotIn, values: ["0"]}
    - jq: {key: '.spec.containers.[].lifecycle.preStop', operator: DoesNotExist}
  steps:
  - delete: true
