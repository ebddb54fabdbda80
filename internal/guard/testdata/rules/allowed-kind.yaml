pass:
- case: all kinds of an addon
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}
  - {apiVersion: v1, kind: Secret, metadata: {name: a}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}}
  - {apiVersion: v1, kind: Service, metadata: {name: a}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a}}
fail:
- case: RBAC
  objects:
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a}}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: "system:a"}}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: a}}
  want: ["Role/a: kind not allowed", "RoleBinding/a: kind not allowed", "ClusterRole/system:a: kind not allowed", "ClusterRoleBinding/a: kind not allowed"]
- case: cluster-wide objects
  objects:
  - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: a}}
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: a}}
  - {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: a}}
  want: ["CustomResourceDefinition/a: kind not allowed", "Namespace/a: kind not allowed", "PersistentVolume/a: kind not allowed", "MutatingWebhookConfiguration/a: kind not allowed"]
- case: ingress kinds
  objects:
  - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}}
  - {apiVersion: route.openshift.io/v1, kind: Route, metadata: {name: a}}
  - {apiVersion: v1, kind: Endpoints, metadata: {name: a}}
  want: ["Ingress/a: kind not allowed", "Route/a: kind not allowed", "Endpoints/a: kind not allowed"]
- case: other workloads
  objects:
  - {apiVersion: v1, kind: Pod, metadata: {name: a}}
  - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}}
  - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}}
  - {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: a}}
  - {apiVersion: batch/v1, kind: CronJob, metadata: {name: a}}
  - {apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: a}}
  want: ["Pod/a: kind not allowed", "StatefulSet/a: kind not allowed", "DaemonSet/a: kind not allowed", "ReplicaSet/a: kind not allowed", 'CronJob/a: kind not allowed; render a Job with the annotation zaentrum.io/schedule instead', "ZaentrumAddon/a: kind not allowed"]
- case: other versions and groups
  objects:
  - {apiVersion: apps/v1beta1, kind: Deployment, metadata: {name: a}}
  - {apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: b}}
  - {apiVersion: batch/v1beta1, kind: Job, metadata: {name: a}}
  - {apiVersion: v1, kind: Job, metadata: {name: b}}
  - {apiVersion: example.org/v1, kind: Secret, metadata: {name: a}}
  - {apiVersion: V1, kind: ConfigMap, metadata: {name: a}}
  - {apiVersion: "v1 ", kind: ServiceAccount, metadata: {name: a}}
  - {kind: PersistentVolumeClaim, metadata: {name: a}}
  want:
  - "Deployment/a: only allowed in apiVersion apps/v1 (apiVersion)"
  - "Deployment/b: only allowed in apiVersion apps/v1 (apiVersion)"
  - "Job/a: only allowed in apiVersion batch/v1 (apiVersion)"
  - "Job/b: only allowed in apiVersion batch/v1 (apiVersion)"
  - "Secret/a: only allowed in apiVersion v1 (apiVersion)"
  - "ConfigMap/a: only allowed in apiVersion v1 (apiVersion)"
  - "ServiceAccount/a: only allowed in apiVersion v1 (apiVersion)"
  - "PersistentVolumeClaim/a: only allowed in apiVersion v1 (apiVersion)"
- case: other spellings
  objects:
  - {apiVersion: v1, kind: secret, metadata: {name: a}}
  - {apiVersion: v1, kind: "Secret ", metadata: {name: b}}
  - {apiVersion: v1, kind: Secrets, metadata: {name: c}}
  - {apiVersion: v1, kind: SecretList, metadata: {name: d}}
  want: ["secret/a: kind not allowed", "Secret /b: kind not allowed", "Secrets/c: kind not allowed", "SecretList/d: kind not allowed"]
- case: no kind
  objects:
  - {apiVersion: v1, metadata: {name: a}}
  - {apiVersion: v1, kind: [Secret], metadata: {name: b}}
  want: ["(no kind)/a: no kind (kind)", "(no kind)/b: no kind (kind)"]
