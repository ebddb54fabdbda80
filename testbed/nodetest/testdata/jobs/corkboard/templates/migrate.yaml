apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations:
    helm.sh/hook: post-install,pre-upgrade
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-data}}]
      containers:
        - name: migrate
          image: {{ .Values.image }}
          command: [sh, -c, "echo migrate >> /data/runs"]
          volumeMounts: [{name: data, mountPath: /data}]
