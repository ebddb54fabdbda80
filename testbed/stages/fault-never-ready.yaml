# testbed.zaentrum.io/fault=never-ready: the containers run, and no readiness probe ever succeeds.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-never-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [never-ready]}
    - jq: {key: '.status.phase', operator: In, values: [Pending, Running]}
    # Skip pods that this stage has already changed.
    - jq: {key: '.status.containerStatuses.[] | select(.state.running and (.ready | not)) | .name', operator: DoesNotExist}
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
          started: true
          restartCount: 0
          state: {running: {startedAt: {{ $now | Quote }}}}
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
      reason: Unhealthy
      message: "Readiness probe failed: HTTP probe failed with statuscode: 503"
