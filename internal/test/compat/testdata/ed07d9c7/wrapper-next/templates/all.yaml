apiVersion: v1
kind: Service
metadata: {name: {{ .Values.nameOverride }}}
spec:
  type: {{ .Values.serviceType }}
  selector: {app: {{ .Values.nameOverride }}, release: {{ .Release.Name }}}
  ports: [{name: http, port: {{ .Values.port }}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes-data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Values.nameOverride }}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ .Values.nameOverride }}}}
  template:
    metadata: {labels: {app: {{ .Values.nameOverride }}, release: {{ .Release.Name }}}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: app
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          args: [{{ .Values.title | quote }}]
          ports: [{containerPort: {{ .Values.port }}}]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes-data}}]
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: notes}
{{- end }}
