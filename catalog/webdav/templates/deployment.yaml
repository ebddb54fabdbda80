{{- if not (.Values.zaentrum).url }}
{{- fail "this chart relies on zae's sign-in and serves uploaded pages, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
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
        - name: httpd
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          args: [sh, -e, /zae/start.sh]
          {{- if .Values.password }}
          envFrom:
            - secretRef:
                name: webdav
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
            limits: {memory: {{ quote .Values.memory }} }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /zae}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: webdav}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        - name: data
          persistentVolumeClaim: {claimName: webdav}
