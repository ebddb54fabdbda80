# testbed.zaentrum.io/fault=crash-loop: the containers repeatedly exit with code 1.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-crash-loop
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [crash-loop]}
    - jq: {key: '.status.phase', operator: In, values: [Pending, Running]}
    - jq: {key: '.status.containerStatuses.[].state.waiting.reason', operator: NotIn, values: [CrashLoopBackOff]}
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $unready := printf "containers with unready status: [%s]" (index .spec.containers 0).name }}
        phase: Running
        startTime: {{ or .status.startTime $now | Quote }}
        conditions:
        - {type: Initialized, status: "True", lastTransitionTime: {{ $now | Quote }}}
        - {type: ContainersReady, status: "False", reason: ContainersNotReady, message: {{ $unready | Quote }}, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: ContainersNotReady, message: {{ $unready | Quote }}, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: false
          started: false
          restartCount: 3
          state: {waiting: {reason: CrashLoopBackOff, message: {{ printf "back-off 40s restarting failed container=%s pod=%s_%s(%s)" .name $.metadata.name $.metadata.namespace $.metadata.uid | Quote }}}}
          lastState: {terminated: {exitCode: 1, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
        {{ with NodeIPsWith .spec.nodeName }}
        hostIP: {{ index . 0 | Quote }}
        hostIPs: [{ip: {{ index . 0 | Quote }}}]
        {{ end }}
        {{/* A pod keeps its address: podIPs are merged, and one of a family is all it may have. */}}
        {{ if not .status.podIP }}
        {{ with PodIPsWith .spec.nodeName (or .spec.hostNetwork false) .metadata.uid .metadata.name .metadata.namespace }}
        podIP: {{ index . 0 | Quote }}
        podIPs: [{ip: {{ index . 0 | Quote }}}]
        {{ end }}
        {{ end }}
  - event:
      type: Warning
      reason: BackOff
      message: Back-off restarting failed container
