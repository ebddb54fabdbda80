{{- if (.Values.dex).enabled }}
{{- $ns := toYaml .Release.Namespace }}
{{- $config := include "zae.dexConfig" . }}
{{- $pages := .Files.Get "dex/pages.html" }}
{{- if not .Values.apps.domain }}
{{- fail "dex.enabled requires apps.domain" }}
{{- else if eq (.Values.signIn.clientId | default "zae") (.Values.signIn.webClient | default "zaentrum-web") }}
{{- fail "dex.enabled requires different values for signIn.clientId and signIn.webClient" }}
{{- end }}
{{- range $i, $connector := .Values.dex.connectors }}
{{- if or (eq .id "local") (has .type (list "local" "authproxy")) }}
{{- fail (printf "dex.connectors[%d]: the id local and the types local and authproxy are not supported" $i) }}
{{- end }}
{{- range $key, $value := .config }}
{{- $fromSecret := and $.Values.dex.connectorSecret (regexMatch "^[$](\\w+|[{]\\w+[}])$" (toString $value)) }}
{{- if and $value (regexMatch "(?i)(secret|password|bindPW)$" $key) (not $fromSecret) }}
{{- fail (printf "dex.connectors[%d].config.%s is a secret; set it to $KEY, and dex.connectorSecret to a Secret with that key" $i $key) }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zae-dex
  namespace: {{ $ns }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-dex
  namespace: {{ $ns }}
rules:
  - apiGroups: [dex.coreos.com]
    resources: [authcodes, authrequests, devicerequests, devicetokens, offlinesessionses, refreshtokens, signingkeies]
    verbs: [get, list, create, update, delete]
  - apiGroups: [dex.coreos.com]
    resources: [connectors, oauth2clients, passwords]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-api-dex
  namespace: {{ $ns }}
rules:
  - apiGroups: [dex.coreos.com]
    resources: [passwords]
    verbs: [list, watch, create, update]
  - apiGroups: [dex.coreos.com]
    resources: [authcodes, authrequests, refreshtokens] # to end a user's sign-ins
    verbs: [list, delete]
{{- $accounts := dict "zae-dex" "zae-dex" "zae-api-dex" "zae-api" }}
{{- if .Values.operator.enabled }}
{{- $_ := set $accounts "zae-operator-dex" "zae-operator" }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-operator-dex
  namespace: {{ $ns }}
rules:
  - apiGroups: [dex.coreos.com]
    resources: [passwords] # to back up and restore their hashes
    verbs: [list, create, update]
{{- range $role, $account := $accounts }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $role }}
  namespace: {{ $ns }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ $account }}}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zae-dex
  namespace: {{ $ns }}
data:
  config.yaml: | {{- nindent 4 $config }}
  pages.html: | {{- trim $pages | nindent 4 }}
  robots.txt: "User-agent: *\nDisallow: /\n"
---
apiVersion: v1
kind: Service
metadata:
  name: zae-dex
  namespace: {{ $ns }}
spec:
  selector:
    app.kubernetes.io/name: zae-dex
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zae-dex
  namespace: {{ $ns }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: zae-dex}
  policyTypes: [Ingress]
  ingress:
    - from: # the API server limits sign-in attempts
        - podSelector:
            matchLabels: {app.kubernetes.io/name: zae-api}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zae-dex
  namespace: {{ $ns }}
  labels:
    app.kubernetes.io/name: zae-dex
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: zae-dex
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zae-dex
        {{- with include "zae.podLabels" . }}
        {{- nindent 8 . }}
        {{- end }}
      annotations:
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        checksum/config: {{ print $config $pages .Values.privateCA | sha256sum | quote }}
    spec:
      serviceAccountName: zae-dex
      {{- $tolerations := include "zae.dexTolerations" . | fromYamlArray }}
      {{- include "zae.podSettings" (dict "Values" (set (omit .Values "tolerations") "tolerations" $tolerations)) | nindent 6 }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      containers:
        - name: dex
          image: {{ quote .Values.dex.image }}
          command: [/usr/local/bin/dex, serve, /etc/zae/dex/config.yaml] # the image's entrypoint would treat it as a template
          {{- with .Values.dex.connectorSecret }}
          envFrom:
            - secretRef: {name: {{ quote . }}}
          {{- end }}
          {{- if .Values.privateCA }}
          env:
            - {name: SSL_CERT_DIR, value: /etc/zae/ca}
          {{- end }}
          ports:
            - {name: http, containerPort: 5556}
            - {name: probes, containerPort: 5558}
          readinessProbe:
            httpGet: {path: /healthz/ready, port: probes}
            periodSeconds: 3
            timeoutSeconds: 3
          resources: {{- toYaml .Values.dex.resources | nindent 12 }}
          {{- include "zae.containerSecurity" . | nindent 10 }}
            {{- if not .Values.openshift }}
            runAsUser: 1001 # the image names its user, so Kubernetes cannot verify runAsNonRoot
            {{- end }}
          volumeMounts:
            - {name: config, mountPath: /etc/zae/dex, readOnly: true}
            {{- if .Values.privateCA }}
            - {name: ca, mountPath: /etc/zae/ca, readOnly: true}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: zae-dex
            items: # the layout that frontend.dir requires
              - {key: config.yaml, path: config.yaml}
              - {key: pages.html, path: templates/pages.html}
              - {key: robots.txt, path: robots.txt}
        {{- if .Values.privateCA }}
        - name: ca
          configMap: {name: zae-api-ca}
        {{- end }}
{{- end }}
