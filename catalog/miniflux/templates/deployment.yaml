{{- if not (.Values.zaentrum).url }}
{{- fail "Miniflux relies on zae's sign-in, so it must be isolated: run zae install --set apps.domain=DOMAIN and choose the isolated mode" }}
{{- end }}
{{- $oidc := and (not .Values.admin.username) .Values.zaentrum.oidc }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: miniflux
spec:
  replicas: 1
  selector:
    matchLabels:
      app: miniflux
  template:
    metadata:
      labels:
        app: miniflux
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with .Values.zaentrum.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      {{- with $oidc }}
      hostAliases: {{ toJson .hostAliases }}
      volumes:
        - name: zae
          secret: {secretName: miniflux-oidc}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: miniflux
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          # Miniflux exits if its first connection fails, and the database's NetworkPolicy admits a new pod only after a moment.
          args: [sh, -c, 'for attempt in $(seq 20); do miniflux -migrate && break; sleep 1; done; exec miniflux']
          ports:
            - name: http
              containerPort: 8080
          {{- if $oidc }}
          volumeMounts:
            - {name: zae, mountPath: /zae}
          {{- end }}
          env:
            - {name: LISTEN_ADDR, value: ":8080"}
            - {name: BASE_URL, value: {{ .Values.zaentrum.url | quote }} }
            - {name: RUN_MIGRATIONS, value: "1"}
            - {name: PGCONNECT_TIMEOUT, value: "5"} # a dropped connection attempt would otherwise hang for minutes
            {{- with $oidc }}
            - {name: OAUTH2_PROVIDER, value: oidc}
            - {name: OAUTH2_OIDC_PROVIDER_NAME, value: zae}
            - {name: OAUTH2_OIDC_DISCOVERY_ENDPOINT, value: {{ quote .issuer }} }
            - {name: OAUTH2_CLIENT_ID, value: {{ quote .clientID }} }
            - {name: OAUTH2_CLIENT_SECRET_FILE, value: /zae/clientSecret}
            - {name: OAUTH2_REDIRECT_URL, value: "$(BASE_URL)/oauth2/oidc/callback"}
            - {name: OAUTH2_USER_CREATION, value: "1"}
            - {name: OAUTH2_GROUP_CLAIM, value: zae_roles}
            - {name: OAUTH2_ADMIN_GROUP, value: admin}
            - {name: SSL_CERT_DIR, value: "/etc/ssl/certs:/zae"}
            {{- else }}
            - {name: AUTH_PROXY_HEADER, value: Remote-User}
            - {name: AUTH_PROXY_USER_CREATION, value: "1"}
            {{- end }}
            - {name: DISABLE_LOCAL_AUTH, value: "1"}
            # zae's NetworkPolicy decides who can connect.
            - {name: TRUSTED_REVERSE_PROXY_NETWORKS, value: "0.0.0.0/0,::/0"}
            - {name: FETCHER_ALLOW_PRIVATE_NETWORKS, value: {{ .Values.feeds.allowPrivateNetworks | quote }} }
            {{- with .Values.admin.username }}
            - {name: CREATE_ADMIN, value: "1"}
            - {name: ADMIN_USERNAME, value: {{ . | quote }} }
            {{- end }}
          envFrom:
            - secretRef:
                name: miniflux
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 300 # migrations run first
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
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
