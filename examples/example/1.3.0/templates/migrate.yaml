# Migrates the database schema. Safe to rerun: completed steps are skipped.
apiVersion: batch/v1
kind: Job
metadata:
  name: example-migrate
spec:
  backoffLimit: 6
  template:
    metadata:
      labels:
        app: example-migrate
    spec:
      {{- include "example.pod" . | nindent 6 }}
      securityContext:
        {{- include "example.user" . | nindent 8 }}
      restartPolicy: OnFailure
      containers:
        - name: migrate
          image: ghcr.io/example/example:{{ .Chart.AppVersion }}
          args: ["-migrate"]
          env:
            {{- include "example.secrets" . | nindent 12 }}
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
            limits:
              memory: 128Mi
          {{- include "example.container" . | nindent 10 }}
