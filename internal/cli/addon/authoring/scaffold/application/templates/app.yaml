apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  [[- if .Data ]]
  strategy: {type: Recreate} # only one pod may use the volume
  [[- end ]]
  selector:
    matchLabels: {app: "{{ .Release.Name }}"}
  template:
    metadata:
      labels: {app: "{{ .Release.Name }}"}
    spec:
      enableServiceLinks: false # variables such as NAME_PORT break some applications
      imagePullSecrets: [{{ range (.Values.zaentrum).imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: [[ .User ]], fsGroup: [[ .User ]], fsGroupChangePolicy: OnRootMismatch}
      [[- if .Callback ]]
      hostAliases: {{ toJson ((.Values.zaentrum).oidc).hostAliases }}
      [[- end ]]
      containers:
        - name: app
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          imagePullPolicy: IfNotPresent # use an image that was loaded into the node, even with the tag latest
          [[- if or .Postgres .Callback ]]
          envFrom:
            - secretRef: {name: "{{ .Release.Name }}-env"}
          [[- end ]]
          ports:
            - {name: http, containerPort: [[ .Port ]]}
          startupProbe: # notices the start within a second, and waits a day for a slow one
            tcpSocket: {port: http}
            periodSeconds: 1
            failureThreshold: 86400
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: {{ quote .Values.memory }} }
          [[- if or .Data .Callback ]]
          volumeMounts:
            [[- if .Callback ]]
            - {name: ca, mountPath: /zae}
            [[- end ]]
            [[- if .Data ]]
            - {name: data, mountPath: [[ printf "%q" .Data ]]}
            [[- end ]]
      volumes:
        [[- end ]]
        [[- if .Callback ]]
        - name: ca
          secret: {secretName: "{{ .Release.Name }}-env", items: [{key: OIDC_CA, path: ca.crt}]}
        [[- end ]]
        [[- if .Data ]]
        - name: data
          persistentVolumeClaim: {claimName: "{{ .Release.Name }}-data"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "{{ .Release.Name }}-data"} # renaming it deletes the data
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
[[- end ]]
[[- if or .Postgres .Callback ]]
---
apiVersion: v1
kind: Secret
metadata: {name: "{{ .Release.Name }}-env"}
[[- if .Postgres ]]
data:
  DATABASE_URL: {{ .Values.database.url | b64enc | quote }}
[[- end ]]
[[- if .Callback ]]
{{- $oidc := required "the route needs the mode isolated and the OpenID Connect callback [[ .Callback ]]" (.Values.zaentrum).oidc }}
stringData: # use the names that the application reads
  OIDC_ISSUER: {{ quote $oidc.issuer }}
  OIDC_CLIENT_ID: {{ quote $oidc.clientID }}
  OIDC_CLIENT_SECRET: {{ quote $oidc.clientSecret }}
  OIDC_REDIRECT_URL: {{ print .Values.zaentrum.url "[[ .Callback ]]" | quote }}
  OIDC_CA: {{ quote $oidc.ca }}
  SSL_CERT_DIR: /etc/ssl/certs:/zae
  NODE_EXTRA_CA_CERTS: /zae/ca.crt
[[- end ]]
[[- end ]]
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}"}
spec:
  selector: {app: "{{ .Release.Name }}"}
  ports:
    - {name: http, port: 80, targetPort: http}
