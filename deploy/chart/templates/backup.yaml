{{- if and .Values.api.enabled .Values.backup.claimName }}
{{- $sqlite := not (include "zae.usesPostgres" .) }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: zae-backup
  namespace: {{ toYaml .Release.Namespace }}
spec:
  schedule: {{ .Values.backup.schedule | default "@daily" | quote }}
  suspend: {{ empty .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        {{- if or (not $sqlite) .Values.podLabels }}
        metadata:
          labels:
            {{- with include "zae.podLabels" . }}
            {{- nindent 12 . }}
            {{- end }}
            {{- if not $sqlite }}
            app.kubernetes.io/name: zae-backup # for the NetworkPolicy of a service
            {{- end }}
        {{- end }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          {{- include "zae.podSettings" . | nindent 10 }}
          {{- if $sqlite }}
          affinity:
            podAffinity: # the database's volume is attached to one node
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app.kubernetes.io/name: zae-api
          {{- end }}
          containers:
            - name: backup
              image: {{ include "zae.image" . }}
              args: [registry, copy, {{ include "zae.database" . | quote }}, "/backup/$(POD_NAME).db"]
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                {{- with include "zae.databaseEnv" . }}
                {{- nindent 16 . }}
                {{- end }}
                {{- if .Values.privateCA }}
                - {name: SSL_CERT_DIR, value: /etc/zae/ca}
                {{- end }}
              resources: {{- toYaml .Values.api.resources | nindent 16 }}
              {{- include "zae.containerSecurity" . | nindent 14 }}
              volumeMounts:
                - {name: backup, mountPath: /backup}
                - {name: tmp, mountPath: /tmp}
                {{- if $sqlite }}
                - {name: registry, mountPath: /var/lib/zae}
                {{- end }}
                {{- if .Values.privateCA }}
                - {name: ca, mountPath: /etc/zae/ca, readOnly: true}
                {{- end }}
          volumes:
            - name: backup
              persistentVolumeClaim:
                claimName: {{ quote .Values.backup.claimName }}
            - {name: tmp, emptyDir: {}}
            {{- if $sqlite }}
            - {name: registry, persistentVolumeClaim: {claimName: zae-api-registry}}
            {{- end }}
            {{- if .Values.privateCA }}
            - {name: ca, configMap: {name: zae-api-ca}}
            {{- end }}
{{- end }}
