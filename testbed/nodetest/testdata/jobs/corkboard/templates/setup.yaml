apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-setup
  annotations:
    helm.sh/hook: post-install
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-data}}]
      containers:
        - name: setup
          image: {{ .Values.image }}
          command: [sh, -c, "echo changeme > /data/password; echo setup >> /data/runs"]
          volumeMounts: [{name: data, mountPath: /data}]
