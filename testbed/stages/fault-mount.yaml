# testbed.zaentrum.io/fault=mount: a volume cannot be mounted. As with a real kubelet, the status does not show why.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-mount
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [mount]}
    - jq: {key: '.status.phase', operator: In, values: [Pending]}
    - jq: {key: '.status.containerStatuses', operator: DoesNotExist}
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        startTime: {{ or .status.startTime $now | Quote }}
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
          restartCount: 0
          state: {waiting: {reason: ContainerCreating}}
        {{ end }}
