{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in and serves uploaded pages, so it must be isolated: set apps.domain in zae's chart and choose the isolated mode" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: webdav
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: webdav
  template:
    metadata:
      labels:
        app: webdav
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with .Values.zaentrum.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rclone
          image: "docker.io/rclone/rclone:{{ .Chart.AppVersion }}"
          args:
            - serve
            - webdav
            - /data
            - --addr=:8080
            - --config=
            - --exclude=/.zae-restore-*/** # where zae unpacks a backup while rclone runs
            - --max-header-bytes=65536 # zae's token can exceed the default of 4 KiB
            {{- if .Values.password }}
            - --user=webdav
          envFrom:
            - secretRef:
                name: webdav
            {{- else }}
            - --user-from-header=Remote-User
            {{- end }}
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
          livenessProbe:
            tcpSocket: {port: http}
            initialDelaySeconds: 30
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: webdav}
