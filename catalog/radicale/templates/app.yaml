{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: radicale}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: radicale}
  template:
    metadata:
      labels: {app: radicale}
    spec:
      enableServiceLinks: false
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: radicale
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args:
            - --config=
            - "--server-hosts=0.0.0.0:5232,[::]:5232"
            - --auth-type=http_x_remote_user
            - --rights-type=owner_only
            - --storage-filesystem-folder=/var/lib/radicale/collections
            - --web-prefer-browser-login # otherwise its page asks for a password
          ports:
            - {name: http, containerPort: 5232}
          readinessProbe:
            httpGet: {path: /.web/, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /var/lib/radicale}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: radicale}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: radicale}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: radicale}
spec:
  selector: {app: radicale}
  ports:
    - {name: http, port: 80, targetPort: http}
