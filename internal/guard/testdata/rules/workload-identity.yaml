pass:
- case: other labels and annotations
  objects: [{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, annotations: {example.org/role-arn: x}, labels: {iam.gke.io: x}}}]
fail:
- case: on an account
  objects: [{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, annotations: {eks.amazonaws.com/role-arn: x, iam.gke.io/gcp-service-account: x}, labels: {azure.workload.identity/use: "true"}}}]
  want:
  - "ServiceAccount/a: requests a cloud identity (metadata.annotations[eks.amazonaws.com/role-arn])"
  - "ServiceAccount/a: requests a cloud identity (metadata.annotations[iam.gke.io/gcp-service-account])"
  - "ServiceAccount/a: requests a cloud identity (metadata.labels[azure.workload.identity/use])"
- case: on pods
  template: {labels: {app: app, azure.workload.identity/use: "true"}}
  want: ["requests a cloud identity (@.labels[azure.workload.identity/use])"]
