# testbed.zaentrum.io/fault=fail with restartPolicy OnFailure: the pod never fails. Its containers restart until they
# exceed the backoff limit, here all at once, and the Job controller deletes the pod.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-fail-restarting
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [fail]}
    - jq: {key: '.spec.restartPolicy', operator: In, values: [OnFailure]}
    - jq: {key: '.status.phase', operator: In, values: [Running]}
    - jq: {key: '.status.containerStatuses.[].state.waiting', operator: DoesNotExist}
  delay:
    durationMilliseconds: 1000
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        conditions:
        - {type: ContainersReady, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: false
          started: false
          restartCount: 100
          state: {waiting: {reason: CrashLoopBackOff}}
          lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: {{ $now | Quote }}}}
        {{ end }}
