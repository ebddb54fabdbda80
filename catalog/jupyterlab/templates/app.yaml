{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: jupyterlab}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: jupyterlab}
  template:
    metadata:
      labels: {app: jupyterlab}
    spec:
      enableServiceLinks: false
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1000, runAsGroup: 100, fsGroup: 100, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: jupyterlab
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args:
            - start-notebook.py
            - --IdentityProvider.token=
            - --ServerApp.allow_remote_access=true
            - --LabApp.news_url=None
            - --LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate
          env:
            - {name: JUPYTER_RUNTIME_DIR, value: /tmp/jupyter} # Jupyter refuses these files if fsGroup changes their mode
          ports:
            - {name: http, containerPort: 8888}
          readinessProbe:
            httpGet: {path: /api, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 128Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /home/jovyan}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: jupyterlab}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: jupyterlab}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: jupyterlab}
spec:
  selector: {app: jupyterlab}
  ports:
    - {name: http, port: 80, targetPort: http}
