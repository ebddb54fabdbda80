{{- if .Values.schema }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME-schema}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
{{- end }}
{{- if .Values.migration }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: NAME-migrate
  annotations: {helm.sh/hook: "post-install,pre-upgrade"}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: migrate
          image: REGISTRY/rollout:1
          args: [migrate]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            - {name: VERSION, value: {{ quote .Values.version }}}
            - {name: DURATION, value: {{ quote .Values.migration }}}
            - {name: FAILS, value: {{ quote .Values.migrationFails }}}
{{- if .Values.schema }}
            - {name: SCHEMA, value: /schema}
          volumeMounts: [{name: schema, mountPath: /schema}]
      volumes: [{name: schema, persistentVolumeClaim: {claimName: NAME-schema}}]
{{- end }}
{{- end }}
