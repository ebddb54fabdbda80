apiVersion: apps/v1
kind: Deployment
metadata: {name: "[[ .Name ]]"}
spec:
  [[- if .Data ]]
  strategy: {type: Recreate} # only one pod may use the volume
  [[- end ]]
  selector:
    matchLabels: {app: "[[ .Name ]]"}
  template:
    metadata:
      labels: {app: "[[ .Name ]]"}
    spec:
      enableServiceLinks: false # variables such as NAME_PORT break some applications
      imagePullSecrets: [{{ range (.Values.zaentrum).imagePullSecrets }}{name: {{ quote . }} }, {{ end }}]
      securityContext: {runAsUser: [[ .User ]], fsGroup: [[ .User ]], fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: app
          image: "[[ .Image ]]"
          [[- if .Postgres ]]
          envFrom:
            - secretRef: {name: "[[ .Name ]]-env"}
          [[- end ]]
          ports:
            - {name: http, containerPort: [[ .Port ]]}
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: 1Gi}
          [[- if .Data ]]
          volumeMounts:
            - {name: data, mountPath: [[ printf "%q" .Data ]]}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: "[[ .Name ]]-data"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "[[ .Name ]]-data"} # renaming it deletes the data
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
[[- end ]]
[[- if .Postgres ]]
---
apiVersion: v1
kind: Secret
metadata: {name: "[[ .Name ]]-env"}
data:
  DATABASE_URL: {{ .Values.database.url | b64enc | quote }}
[[- end ]]
---
apiVersion: v1
kind: Service
metadata: {name: "[[ .Name ]]"}
spec:
  selector: {app: "[[ .Name ]]"}
  ports:
    - {name: http, port: 80, targetPort: http}
