# Generated from deploy/chart by make generate.
# The services controller. Set the image and apply it in zae-services. Restrict that namespace to cluster admins.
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
    namespace: zae-services
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zae-services
  labels:
    app.kubernetes.io/name: zae-services
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1} # an upgrade needs no spare quota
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
        fsGroup: 65532 # omit on OpenShift
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: zae:latest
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
            timeoutSeconds: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            timeoutSeconds: 6
          resources:
            limits:
              memory: 1Gi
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
