apiVersion: v1
kind: Service
metadata: {name: {{ .Values.nameOverride }}}
spec:
  type: {{ .Values.serviceType }}
  selector: {app: {{ .Values.nameOverride }}, release: {{ .Release.Name }}}
  ports: [{name: http, port: {{ .Values.port }}}]
---
apiVersion: v1
kind: Secret
metadata: {name: notes}
stringData: {SESSION_KEY: {{ .Values.sessionKey | default (randAlphaNum 32) | quote }}}
{{- if .Values.persistence.enabled }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes-data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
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
      securityContext: {{ toJson .Values.podSecurityContext }}
      containers:
        - name: app
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          args: [{{ .Values.title | quote }}]
          ports: [{containerPort: {{ .Values.port }}}]
          envFrom: [{secretRef: {name: notes}}]
          volumeMounts: [{name: data, mountPath: /data}]
      {{- if .Values.persistence.enabled }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes-data}}]
      {{- else }}
      volumes: [{name: data, emptyDir: {}}]
      {{- end }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: notes}
{{- end }}
