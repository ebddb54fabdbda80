apiVersion: v1
kind: Secret
metadata: {name: notes}
stringData:
  uri: {{ .Values.database.url | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  selector:
    matchLabels: {app: notes}
  template:
    metadata:
      labels: {app: notes}
    spec:
      containers:
        - name: notes
          image: example.org/notes:1
          envFrom: [{secretRef: {name: notes}}]
---
apiVersion: v1
kind: Service
metadata: {name: notes}
spec:
  selector: {app: notes}
  ports: [{port: 80}]
