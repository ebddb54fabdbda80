{{- if .Values.job }}
apiVersion: batch/v1
kind: Job
metadata:
  name: kiosk-setup
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000}
      containers:
        - {name: setup, image: "REGISTRY/busybox:1", command: ["true"]}
{{- end }}
