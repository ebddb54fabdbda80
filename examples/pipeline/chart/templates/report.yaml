# Runs every night instead of at each change.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-report
  annotations:
    zaentrum.io/schedule: "30 1 * * *"
spec:
  activeDeadlineSeconds: 3600
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: report
          image: "ghcr.io/example/shop:{{ .Values.image.tag }}"
          args: [report]
          envFrom:
            - secretRef:
                name: {{ .Release.Name }}
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
