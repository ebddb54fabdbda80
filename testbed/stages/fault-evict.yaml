# testbed.zaentrum.io/fault=evict: the kubelet evicts a running pod after a second, because an emptyDir is full.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-evict
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [evict]}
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
        phase: Failed
        reason: Evicted
        message: 'Usage of EmptyDir volume "tmp" exceeds the limit "1Mi". '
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
          state: {terminated: {exitCode: 137, reason: Error, finishedAt: {{ $now | Quote }}}}
        {{ end }}
