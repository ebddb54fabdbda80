# A deleted pod with a preStop hook stays ready and terminating for two seconds.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-pre-stop
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: Exists}
    - jq: {key: '.metadata.deletionGracePeriodSeconds', operator: NotIn, values: ["0"]}
    - jq: {key: '.spec.containers.[].lifecycle.preStop', operator: Exists}
  delay:
    durationMilliseconds: 2000
  steps:
  - delete: true
