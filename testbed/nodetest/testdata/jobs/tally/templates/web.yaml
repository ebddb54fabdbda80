apiVersion: v1
kind: Secret
metadata:
  name: tally
stringData:
  DATABASE_URL: {{ .Values.databaseUrl | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tally
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: tally}
  template:
    metadata:
      labels: {app: tally}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 26}
      initContainers:
        - name: migrate
          image: {{ .Values.clientImage }}
          command: [psql, $(DATABASE_URL), -c, select 1]
          envFrom: [{secretRef: {name: tally}}]
      containers:
        - name: web
          image: REGISTRY/busybox:1
          command: [httpd, -f, -p, "8080", -h, /etc]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
