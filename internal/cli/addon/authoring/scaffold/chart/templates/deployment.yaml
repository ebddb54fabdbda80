apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ .Release.Name }}"
spec:
  replicas: 1
  selector:
    matchLabels:
      app: "{{ .Release.Name }}"
  template:
    metadata:
      labels:
        app: "{{ .Release.Name }}"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with (.Values.zaentrum).imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          # The image must run as a numeric, non-root user.
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          imagePullPolicy: IfNotPresent # use an image that was loaded into the node, even with the tag latest
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: LOG_LEVEL
              value: {{ .Values.logLevel | quote }}
            - name: UPSTREAM_URL
              value: {{ .Values.upstream.url | quote }}
            # Read platform settings from .Values.zaentrum instead of declaring inputs for them.
            {{- with (.Values.zaentrum).url }}
            # On its own host, the application can trust the header Remote-User.
            - name: BASE_URL
              value: {{ . | quote }}
            {{- end }}
            - name: OIDC_ISSUER
              value: {{ (.Values.zaentrum).issuer | default "" | quote }}
          envFrom:
            - secretRef:
                name: "{{ .Release.Name }}-env"
          # It notices the start within a second, and waits a minute for it. The other probes begin afterwards.
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            initialDelaySeconds: 10
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
            limits:
              memory: {{ .Values.memory | quote }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
