pass:
- case: unreferenced names
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: app-env}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: portal-extra}}
  neighbours:
    workloads: [{kind: Deployment, name: portal, refers: [[Secret, portal-extra], [ConfigMap, app-env]]}]
fail:
- case: objects referenced by foreign pods
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: portal-extra}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: overrides}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: backup}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: cache}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  neighbours:
    workloads:
    - {kind: Deployment, name: portal, refers: [[Secret, portal-extra], [ConfigMap, overrides]]}
    - {kind: Job, name: backup, refers: [[ServiceAccount, backup], [PersistentVolumeClaim, cache], [Secret, portal-extra]]}
  want:
  - "Secret/portal-extra: Deployment/portal already references this name and would use this object (metadata.name)"
  - "ConfigMap/overrides: Deployment/portal already references this name and would use this object (metadata.name)"
  - "ServiceAccount/backup: Job/backup already references this name and would use this object (metadata.name)"
  - "PersistentVolumeClaim/cache: Job/backup already references this name and would use this object (metadata.name)"
