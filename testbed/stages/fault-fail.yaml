# testbed.zaentrum.io/fault=fail with restartPolicy Never: a Job's pod exits with code 1 after a second.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-fail
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [fail]}
    - jq: {key: '.spec.restartPolicy', operator: In, values: [Never]}
    - jq: {key: '.status.phase', operator: In, values: [Running]}
  delay:
    durationMilliseconds: 1000
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $started := or .status.startTime $now }}
        phase: Failed
        conditions:
        - {type: ContainersReady, status: "False", reason: PodFailed, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: PodFailed, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: false
          started: false
          restartCount: 0
          state: {terminated: {exitCode: 1, reason: Error, startedAt: {{ $started | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
