apiVersion: v1
kind: Secret
metadata:
  name: daybook
stringData:
  DATABASE_URL: {{ .Values.databaseUrl | quote }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: daybook-migrate
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 26}
      containers:
        - name: migrate
          image: {{ .Values.clientImage }}
          command: [psql, $(DATABASE_URL), -c, "create table if not exists runs (at timestamptz); insert into runs values (now())"]
          envFrom: [{secretRef: {name: daybook}}]
