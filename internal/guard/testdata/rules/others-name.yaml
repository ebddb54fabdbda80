pass:
- case: names of the addon's
  facts: {mediaClaim: media, eventsTLSSecret: kafka-client, imagePullSecrets: [pull]}
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: helm, labels: {owner: example, app: helm}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: default}}
  - {apiVersion: v1, kind: Secret, metadata: {name: media}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: pull}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: kubernetes}}
fail:
- case: the bundled provider's names
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: zae-dex}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: zae-dex}}
  - {apiVersion: v1, kind: Secret, metadata: {name: zae-dex-connectors}}
  want:
  - "ServiceAccount/zae-dex: name is reserved for the bundled identity provider (metadata.name)"
  - "ConfigMap/zae-dex: name is reserved for the bundled identity provider (metadata.name)"
  - "Secret/zae-dex-connectors: name is reserved for the bundled identity provider (metadata.name)"
- case: service links that shadow the API server
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: kubernetes-service}}
  - {apiVersion: v1, kind: Service, metadata: {name: kubernetes-port-443-tcp}}
  - {apiVersion: v1, kind: Service, metadata: {name: kubernetes-dashboard}}
  want:
  - "Service/kubernetes-service: name is reserved for Kubernetes: its service links would overwrite KUBERNETES_* variables (metadata.name)"
  - "Service/kubernetes-port-443-tcp: name is reserved for Kubernetes: its service links would overwrite KUBERNETES_* variables (metadata.name)"
- case: the key of the issuers
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: zae-oidc}}
  want:
  - "ConfigMap/zae-oidc: name is reserved for the key of zae's OpenID Connect issuers (metadata.name)"
- case: records of a release
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: sh.helm.release.v1.zaentrum.v99}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: sh.helm.release.v1.zaentrum.v99}}
  - {apiVersion: v1, kind: Secret, metadata: {name: a, labels: {owner: helm, name: zaentrum, status: deployed}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {OWNER: TILLER}}}
  want:
  - "Secret/sh.helm.release.v1.zaentrum.v99: name is reserved for Helm release records (metadata.name)"
  - "ConfigMap/sh.helm.release.v1.zaentrum.v99: name is reserved for Helm release records (metadata.name)"
  - "Secret/a: label is reserved for Helm release records (metadata.labels.owner)"
  - "ConfigMap/b: label is reserved for Helm release records (metadata.labels.OWNER)"
- case: built-in objects
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: openshift-service-ca.crt}}
  - {apiVersion: v1, kind: Service, metadata: {name: kubernetes}, spec: {ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: localhost}, spec: {ports: [{port: 80}]}}
  want:
  - "ServiceAccount/default: name is reserved for Kubernetes (metadata.name)"
  - "ConfigMap/kube-root-ca.crt: name is reserved for Kubernetes (metadata.name)"
  - "ConfigMap/openshift-service-ca.crt: name is reserved for Kubernetes (metadata.name)"
  - "Service/kubernetes: name is reserved for Kubernetes (metadata.name)"
  - "Service/localhost: name is reserved for the loopback address (metadata.name)"
- case: platform objects
  facts: {mediaClaim: media, eventsTLSSecret: kafka-client, imagePullSecrets: [pull]}
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: media}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {apiVersion: v1, kind: Secret, metadata: {name: kafka-client}}
  - {apiVersion: v1, kind: Secret, metadata: {name: pull}}
  want:
  - "PersistentVolumeClaim/media: name is reserved for the platform's media PVC (metadata.name)"
  - "Secret/kafka-client: name is reserved for a platform Secret (metadata.name)"
  - "Secret/pull: name is reserved for a platform Secret (metadata.name)"
