# The Lease keeps the node Ready, so status updates are as infrequent as a kubelet's.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-heartbeat
spec:
  resourceRef:
    apiGroup: v1
    kind: Node
  selector:
    matchExpressions:
    - jq:
        key: '.status.conditions.[] | select(.type == "Ready") | .status'
        operator: In
        values: ["True"]
  delay:
    durationMilliseconds: 300000
    jitterDurationMilliseconds: 310000
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        conditions:
        {{ range .status.conditions }}
        - type: {{ .type | Quote }}
          lastHeartbeatTime: {{ $now | Quote }}
        {{ end }}
