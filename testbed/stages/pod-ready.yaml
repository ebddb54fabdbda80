# A scheduled pod becomes ready immediately, as does a pod whose fault annotation is removed.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: NotIn, values: [image-pull, crash-loop, never-ready, root-image, missing-key, mount, no-command]}
    # A failing Job's containers start only once.
    - jq: {key: 'select(.metadata.annotations["testbed.zaentrum.io/fault"] == "fail") | .status.containerStatuses', operator: DoesNotExist}
    - jq: {key: '.status.phase', operator: In, values: [Pending, Running]}
    - jq:
        key: '.status.conditions.[] | select(.type == "Ready") | .status'
        operator: NotIn
        values: ["True"]
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Running
        startTime: {{ or .status.startTime $now | Quote }}
        conditions:
        - {type: Initialized, status: "True", lastTransitionTime: {{ $now | Quote }}}
        - {type: ContainersReady, status: "True", reason: "", message: "", lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "True", reason: "", message: "", lastTransitionTime: {{ $now | Quote }}}
        initContainerStatuses:
        {{ range .spec.initContainers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: true
          restartCount: 0
          {{ if eq (or .restartPolicy "") "Always" }}
          started: true
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ else }}
          started: false
          state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ end }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: true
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
