# The services controller. Apply it once per cluster, in the namespace zae-services. Restrict that namespace to
# cluster admins, and install no addons in it. See docs/services.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zae-services
---
# Installing an operator creates CRDs, ClusterRoles and admission webhooks. Any role that allows this is equivalent to
# cluster-admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-services
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
  - kind: ServiceAccount
    name: zae-services
    namespace: zae-services # the controller's own namespace
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zae-services
  labels:
    app.kubernetes.io/name: zae-services
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: zae-services
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zae-services
    spec:
      serviceAccountName: zae-services
      enableServiceLinks: false # a Service name could otherwise override KUBERNETES_SERVICE_PORT
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: zae:latest # set the image of this release
          args:
            - serve-operator
            - --controllers=services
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
              # Helm runs in this process, and operator charts are large.
              memory: 1Gi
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
