{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: code-server}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: code-server}
  template:
    metadata:
      labels: {app: code-server}
    spec:
      enableServiceLinks: false
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: code-server
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args: [--auth=none, --disable-telemetry, --disable-update-check]
          env:
            - {name: HOME, value: /home/coder}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 128Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /home/coder}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: code-server}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: code-server}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: code-server}
spec:
  selector: {app: code-server}
  ports:
    - {name: http, port: 80, targetPort: http}
