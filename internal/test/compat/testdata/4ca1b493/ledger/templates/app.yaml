apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {app: {{ .Release.Name }}}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: {{ .Release.Name }}}
  template:
    metadata:
      labels: {app: {{ .Release.Name }}}
      annotations:
        checksum/keys: {{ include (print .Template.BasePath "/keys.yaml") . | sha256sum | quote }}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 4000}
      containers:
        - name: app
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          envFrom: [{secretRef: {name: {{ .Release.Name }}-inputs}}]
          volumeMounts: [{name: data, mountPath: /data}, {name: keys, mountPath: /etc/ledger}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}}}
        - {name: keys, secret: {secretName: {{ .Release.Name }}-keys}}
