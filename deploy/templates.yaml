# The template controller. Apply it in the namespace zaentrum, or change the namespace in the bindings.
# docs/templates-reference.md explains the permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zae-templates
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
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [zae-templates]
    verbs: [list, watch, patch]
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
kind: Role
metadata:
  name: zae-templates
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [zae-templates-webhook]
    verbs: [list, watch, patch]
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
# The controller fills in this Secret and the webhook configuration.
apiVersion: v1
kind: Secret
metadata:
  name: zae-templates-webhook
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: zae-templates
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
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: controller
          image: zae:latest # set the image of this release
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
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            limits:
              # Covers the controller and two render workers.
              memory: 2Gi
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
