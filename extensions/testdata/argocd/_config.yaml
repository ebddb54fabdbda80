apiVersion: tenantoperator.stakater.com/v1beta1
kind: IntegrationConfig
metadata: {name: tenant-operator-config, namespace: multi-tenant-operator}
spec:
  accessControl:
    privileged: {namespaces: [^kube-], groups: [admins]}
