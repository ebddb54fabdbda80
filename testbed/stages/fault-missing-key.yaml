# testbed.zaentrum.io/fault=missing-key: each container's first secretKeyRef is missing; the pod stays Pending.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-missing-key
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [missing-key]}
    - jq: {key: '.status.phase', operator: In, values: [Pending]}
    - jq: {key: '.status.containerStatuses.[].state.waiting.reason', operator: NotIn, values: [CreateContainerConfigError]}
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $unready := printf "containers with unready status: [%s]" (index .spec.containers 0).name }}
        phase: Pending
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
          restartCount: 0
          {{ $missing := "couldn't find a key" }}
          {{ range .env }}
          {{ if .valueFrom }}{{ if .valueFrom.secretKeyRef }}
          {{ $missing = printf "couldn't find key %s in Secret %s/%s" .valueFrom.secretKeyRef.key $.metadata.namespace .valueFrom.secretKeyRef.name }}
          {{ break }}
          {{ end }}{{ end }}
          {{ end }}
          state: {waiting: {reason: CreateContainerConfigError, message: {{ $missing | Quote }}}}
        {{ end }}
  - event:
      type: Warning
      reason: Failed
      message: "Error: CreateContainerConfigError"
