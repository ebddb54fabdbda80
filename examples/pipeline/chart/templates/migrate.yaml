# An upgrade changes the Deployment only after this Job has completed. It runs again with every change of values, so it
# must be safe to repeat.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: "ghcr.io/example/shop:{{ .Values.image.tag }}"
          args: [migrate]
          envFrom:
            - secretRef:
                name: {{ .Release.Name }}
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
