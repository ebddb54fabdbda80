{{- with .Values.zaentrum.oidc }}
apiVersion: v1
kind: Secret
metadata: {name: ADDON}
stringData:
  OAUTH2_OIDC_DISCOVERY_ENDPOINT: {{ quote .issuer }}
  OAUTH2_CLIENT_ID: {{ quote .clientID }}
  OAUTH2_CLIENT_SECRET: {{ quote .clientSecret }}
  ca.crt: {{ quote .ca }}
  DATABASE_URL: {{ $.Values.database | default "" | quote }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: ADDON}
spec: {selector: {app: ADDON}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ADDON}
spec:
  selector: {matchLabels: {app: ADDON}}
  template:
    metadata: {labels: {app: ADDON}}
    spec:
      hostAliases: {{ toJson .Values.zaentrum.oidc.hostAliases }}
      securityContext: {runAsNonRoot: true, runAsUser: 65534}
      terminationGracePeriodSeconds: 1
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: ca, secret: {secretName: ADDON, items: [{key: ca.crt, path: ca.crt}]}}
      containers:
        - name: app
          image: IMAGE
          workingDir: /tmp
          command: [sh, -ec, {{ .Files.Get "ADDON.sh" | quote }}]
          envFrom: [{secretRef: {name: ADDON}}]
          env:
            - {name: SSL_CERT_DIR, value: /ca}
            - {name: BASE_URL, value: {{ quote .Values.zaentrum.url }} }
          volumeMounts: [{name: tmp, mountPath: /tmp}, {name: ca, mountPath: /ca}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
