# testbed.zaentrum.io/fault=no-command: the image lacks the command. Only a pod with restartPolicy Never fails.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: fault-no-command
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq: {key: '.metadata.deletionTimestamp', operator: DoesNotExist}
    - jq: {key: '.metadata.annotations["testbed.zaentrum.io/fault"]', operator: In, values: [no-command]}
    - jq: {key: '.status.phase', operator: In, values: [Pending]}
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        startTime: {{ or .status.startTime $now | Quote }}
        phase: {{ if eq .spec.restartPolicy "Never" }}Failed{{ else }}Running{{ end }}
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
          state:
            terminated:
              exitCode: 128
              reason: StartError
              message: 'runc create failed: unable to start container process: exec: "/absent": stat /absent: no such file or directory: unknown'
              finishedAt: {{ $now | Quote }}
        {{ end }}
