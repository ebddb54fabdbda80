{{- if not (.Values.zaentrum).oidc }}
{{- fail "this chart signs in through zae: run zae install --set apps.domain=DOMAIN, and pass --mode isolated --oidc-callback /openid/callback" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: actual}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: actual}
  template:
    metadata:
      labels: {app: actual}
    spec:
      enableServiceLinks: false
      hostAliases: {{ toJson .Values.zaentrum.oidc.hostAliases }}
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: actual
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          env:
            - {name: ACTUAL_LOGIN_METHOD, value: openid}
            - {name: ACTUAL_ALLOWED_LOGIN_METHODS, value: openid}
            - {name: ACTUAL_OPENID_ENFORCE, value: "true"}
            - {name: ACTUAL_USER_CREATION_MODE, value: login}
            - {name: ACTUAL_OPENID_SERVER_HOSTNAME, value: {{ quote .Values.zaentrum.url }} }
            - {name: ACTUAL_OPENID_DISCOVERY_URL, value: {{ quote .Values.zaentrum.oidc.discoveryUrl }} }
            - {name: ACTUAL_OPENID_CLIENT_ID, value: {{ quote .Values.zaentrum.oidc.clientID }} }
            - name: ACTUAL_OPENID_CLIENT_SECRET
              valueFrom:
                secretKeyRef: {name: actual, key: clientSecret}
            - {name: NODE_EXTRA_CA_CERTS, value: /zae/ca.crt}
          ports:
            - {name: http, containerPort: 5006}
          readinessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 128Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: zae, mountPath: /zae}
      volumes:
        - name: zae
          secret: {secretName: actual}
        - name: data
          persistentVolumeClaim: {claimName: actual}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: actual}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: actual}
spec:
  selector: {app: actual}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: v1
kind: Secret
metadata: {name: actual}
stringData:
  clientSecret: {{ quote .Values.zaentrum.oidc.clientSecret }}
  ca.crt: {{ quote .Values.zaentrum.oidc.ca }}
