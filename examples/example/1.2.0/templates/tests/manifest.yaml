# For helm test. The operator skips test hooks.
apiVersion: v1
kind: Pod
metadata:
  name: example-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  {{- include "example.pod" . | nindent 2 }}
  securityContext:
    {{- include "example.user" . | nindent 4 }}
  containers:
    - name: fetch
      image: ghcr.io/example/example:{{ .Chart.AppVersion }}
      args: ["-check=http://example/.well-known/zaentrum-capability.json"]
      {{- include "example.container" . | nindent 6 }}
