# Generated from deploy/chart by make generate.
# The template controller. Set the image, and apply it in the namespace zaentrum or change the bindings.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zae-templates
---
# The controller moves the keys of a namespace's former tenant to this Secret.
apiVersion: v1
kind: Secret
metadata:
  name: zae-templates-keys
---
# The controller fills in this Secret and the webhook configuration.
apiVersion: v1
kind: Secret
metadata:
  name: zae-templates-webhook
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templates, templateinstances]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [zae-templates]
    verbs: [list, watch, patch]
---
# Collects the permissions that extensions grant.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-extensions
aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        templates.zaentrum.io/aggregate-to-controller: "true"
---
# Bind this role in every template namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-instances
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templates, templateinstances]
    verbs: [get, create, patch, delete]
  - apiGroups: [templates.zaentrum.io]
    resources: [templateinstances/status]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-templates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: zaentrum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-templates-extensions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates-extensions
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: zaentrum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-templates
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [zae-templates-webhook]
    verbs: [list, watch, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [zae-templates-keys]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [zae-templates]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-templates-instances
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-templates-instances
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: zaentrum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-templates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-templates
subjects:
  - kind: ServiceAccount
    name: zae-templates
    namespace: zaentrum
---
apiVersion: v1
kind: Service
metadata:
  name: zae-templates
spec:
  selector:
    app.kubernetes.io/name: zae-templates
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zae-templates
  labels:
    app.kubernetes.io/name: zae-templates
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1} # an upgrade needs no spare quota
  selector:
    matchLabels:
      app.kubernetes.io/name: zae-templates
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zae-templates
    spec:
      serviceAccountName: zae-templates
      enableServiceLinks: false # a Service name could otherwise override KUBERNETES_SERVICE_PORT
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532 # omit on OpenShift
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: controller
          image: zae:latest
          args:
            - serve-operator
            - --controllers=templates
            - --leader-elect-namespace=$(POD_NAMESPACE)
            - --cache-dir=/var/cache/zae
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: metrics
              containerPort: 8080
            - name: probes
              containerPort: 8081
            - name: webhook
              containerPort: 9443
          livenessProbe:
            httpGet:
              path: /healthz
              port: probes
            timeoutSeconds: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            timeoutSeconds: 6
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: cache
              mountPath: /var/cache/zae
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: cache
          emptyDir:
            sizeLimit: 1Gi
        - name: tmp
          emptyDir: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: zae-templates
