apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wiki}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: wiki}
spec: {selector: {app: wiki}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec:
      terminationGracePeriodSeconds: 1
      imagePullSecrets: [{{ range .Values.zaentrum.imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: 1234, runAsGroup: 1234, fsGroup: 1234}
      volumes: [{name: data, persistentVolumeClaim: {claimName: wiki}}]
      containers:
        - name: wiki
          image: registry.zae.test/private/wiki-server:1
          command: [sh, -c, 'echo {{ .Chart.Version }} >/data/version; exec httpd -f -p 8080 -h /data']
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
