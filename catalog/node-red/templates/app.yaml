{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: node-red}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: node-red}
  template:
    metadata:
      labels: {app: node-red}
    spec:
      enableServiceLinks: false
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: node-red
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args: [--no-telemetry]
          ports:
            - {name: http, containerPort: 1880}
          readinessProbe:
            httpGet: {path: /, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 20m, memory: 128Mi}
            limits: {memory: {{ quote .Values.memory }} }
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: node-red}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: node-red}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ quote .Values.storage.size }} }
---
apiVersion: v1
kind: Service
metadata: {name: node-red}
spec:
  selector: {app: node-red}
  ports:
    - {name: http, port: 80, targetPort: http}
