apiVersion: apps/v1
kind: Deployment
metadata: {name: gitea}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: gitea}
  template:
    metadata:
      labels: {app: gitea}
    spec:
      enableServiceLinks: false
      hostAliases: {{ toJson .Values.zaentrum.oidc.hostAliases }}
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: gitea
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args: [sh, -e, /zae/start.sh]
          env:
            - {name: SSL_CERT_DIR, value: "/etc/ssl/certs:/zae"}
          ports:
            - {name: http, containerPort: 3000}
          readinessProbe:
            httpGet: {path: /api/healthz, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 192Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /var/lib/gitea}
            - {name: config, mountPath: /etc/gitea}
            - {name: zae, mountPath: /zae}
      volumes:
        - name: config
          emptyDir: {sizeLimit: 1Mi}
        - name: zae
          secret: {secretName: gitea}
        - name: data
          persistentVolumeClaim: {claimName: gitea}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: gitea}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: gitea}
spec:
  selector: {app: gitea}
  ports:
    - {name: http, port: 80, targetPort: http}
