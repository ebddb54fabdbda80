---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/keep-data: "false"
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-965b832af584bcef7af9dbca6c343924-ffc13d0aa55addff-01
  creationTimestamp: "2027-01-08T21:30:29Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-08T21:30:31Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 2
  labels:
    kustomize.toolkit.fluxcd.io/name: garden
  name: discarded
  namespace: testrecordrelease-prunes-1
  resourceVersion: "851"
  uid: b5dacde3-27e2-41a6-9339-8a0f3789bec8
spec:
  chart:
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/discarded
    version: 1.0.0
status:
  components:
  - desired: 1
    kind: Deployment
    name: discarded
    ready: 1
  conditions:
  - lastTransitionTime: "2027-01-08T21:30:30Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 1
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-08T21:30:30Z"
    message: 1 of 1 components are ready
    observedGeneration: 1
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: kubectl
    chart:
      digest: sha256:84fa29ea15f6eff7950124a5409c627885e4658d6b25889dfd680e0d42bdc996
      ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/discarded
      version: 1.0.0
    chartName: discarded
    chartVersion: 1.0.0
    generation: 1
    installedAt: "2027-01-08T21:30:30Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      mode: Shared
  lastAppliedChart:
    digest: sha256:84fa29ea15f6eff7950124a5409c627885e4658d6b25889dfd680e0d42bdc996
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/discarded
    version: 1.0.0
  message: 1 of 1 components are ready
  observedGeneration: 1
  phase: Ready
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/primary: discarded
      digest: sha256:84fa29ea15f6eff7950124a5409c627885e4658d6b25889dfd680e0d42bdc996
      name: discarded
      requested:
        ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/discarded
        version: 1.0.0
      version: 1.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: discarded
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: discarded
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: discarded
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: discarded
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: discarded
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: discarded
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - path: hooks.fault
      state: unset
    - path: key
      state: generated
    objects:
    - kind: Secret
      name: discarded
    - kind: PersistentVolumeClaim
      name: discarded
    - kind: Service
      name: discarded
    - kind: Deployment
      name: discarded
    valuesOutline: '{}'
    valuesSchema: "{\"type\": \"object\", \"properties\": {\"hooks\": {\"type\": \"object\",
      \"properties\": {\"fault\": {\"type\": \"boolean\"}}},\n\t\t\"key\": {\"type\":
      \"string\", \"writeOnly\": true, \"x-zaentrum-generate\": \"random-hex-32\"}}}"
    volumes:
    - name: discarded
      size: 1Gi
    warnings:
    - 'Deployment/discarded: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/discarded: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/discarded: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - example.org/app:1
      kind: Deployment
      name: discarded
  valuesSecrets:
  - createdAt: "2027-01-08T21:30:29Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-discarded-generated
  volumeClaims:
  - discarded
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/changed-by: 4:admin
    zaentrum.io/confirmed-deletions: '{"uid":"f44c34c2-7a09-481c-b19d-bb594694a4b3","generation":4,"volumeClaims":["first"]}'
    zaentrum.io/inherit: "true"
    zaentrum.io/traced-generation: "4"
    zaentrum.io/traceparent: 00-b22beaa6806a79c049f2debfbf3622ed-3e1a92a21b234b2b-01
  creationTimestamp: "2027-01-08T21:30:19Z"
  finalizers:
  - zaentrum.io/addon-data
  generation: 4
  name: ledger
  namespace: testrecordrelease-prunes-1
  resourceVersion: "644"
  uid: f44c34c2-7a09-481c-b19d-bb594694a4b3
spec:
  chart:
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
    version: 1.0.0
  suspend: false
  values:
    claim: second
    fault: image-pull
status:
  components:
  - code: ImagePullBackOff
    desired: 1
    failing: true
    kind: Deployment
    name: ledger
    ready: 1
    reason: 'ImagePullBackOff: image example.org/main:1 not found: check its name
      and tag'
  conditions:
  - lastTransitionTime: "2027-01-08T21:30:19Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 4
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-08T21:30:20Z"
    message: 'Deployment/ledger: ImagePullBackOff: image example.org/main:1 not found:
      check its name and tag'
    observedGeneration: 4
    reason: Degraded
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-08T21:30:21Z"
    message: 'Deployment/ledger: ImagePullBackOff: image example.org/main:1 not found:
      check its name and tag'
    observedGeneration: 4
    reason: Degraded
    status: "True"
    type: Stalled
  history:
  - changedBy: admin
    chart:
      digest: sha256:09faa55202fa0f52ce42bcec791f01aaea85b8a4c70d6bb40f552e611e4b6889
      ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 4
    installedAt: "2027-01-08T21:30:21Z"
    renderVersion: 2
    revision: 2
    route:
      mode: Shared
    values:
      claim: second
      fault: image-pull
  - changedBy: admin
    chart:
      digest: sha256:09faa55202fa0f52ce42bcec791f01aaea85b8a4c70d6bb40f552e611e4b6889
      ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
      version: 1.0.0
    chartName: ledger
    chartVersion: 1.0.0
    generation: 2
    installedAt: "2027-01-08T21:30:19Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      mode: Shared
    values:
      claim: first
  lastAppliedChart:
    digest: sha256:09faa55202fa0f52ce42bcec791f01aaea85b8a4c70d6bb40f552e611e4b6889
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
    version: 1.0.0
  message: 'Deployment/ledger: ImagePullBackOff: image example.org/main:1 not found:
    check its name and tag; pending deletion: PersistentVolumeClaim/first'
  observedGeneration: 4
  pendingPrune:
  - kind: PersistentVolumeClaim
    name: first
  phase: Degraded
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/primary: ledger
      digest: sha256:09faa55202fa0f52ce42bcec791f01aaea85b8a4c70d6bb40f552e611e4b6889
      name: ledger
      requested:
        ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
        version: 1.0.0
      version: 1.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: ledger
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: ledger
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - chartValue: '""'
      path: claim
      state: set
    - chartValue: '"none"'
      path: fault
      state: set
    - path: url
      state: unset
    objects:
    - kind: Secret
      name: ledger
    - kind: PersistentVolumeClaim
      name: second
    - kind: Service
      name: ledger
    - kind: Deployment
      name: ledger
    valuesOutline: '{"claim":"","fault":"x"}'
    valuesSchema: '{"type": "object", "properties": {"claim": {"type": "string"},
      "fault": {"type": "string"}, "url": {"type": "string", "writeOnly": true}}}'
    volumes:
    - name: second
      size: 1Gi
    warnings:
    - 'Deployment/ledger: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/ledger: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/ledger: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - example.org/main:1
      kind: Deployment
      name: ledger
  reviewed:
    digest: sha256:09faa55202fa0f52ce42bcec791f01aaea85b8a4c70d6bb40f552e611e4b6889
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/ledger
    version: 1.0.0
  volumeClaims:
  - first
  - second
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  annotations:
    zaentrum.io/keep-data: "true"
    zaentrum.io/keep-data-once: "true"
    zaentrum.io/keep-values: "true"
    zaentrum.io/traced-generation: "2"
    zaentrum.io/traceparent: 00-9476b3a2265481827a2413671a8416bf-f61633ad6d103e8d-01
  creationTimestamp: "2027-01-08T21:30:27Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-08T21:30:31Z"
  finalizers:
  - zaentrum.io/addon-data
  - zaentrum.io/addon-values
  generation: 2
  name: spared
  namespace: testrecordrelease-prunes-1
  resourceVersion: "849"
  uid: 6b4fa085-69d9-4254-ba73-6b265add28c1
spec:
  chart:
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/spared
    version: 1.0.0
status:
  components:
  - desired: 1
    kind: Deployment
    name: spared
    ready: 1
  conditions:
  - lastTransitionTime: "2027-01-08T21:30:28Z"
    message: 4 objects, 0 added, 0 changed, 0 removed, 0 images replaced
    observedGeneration: 1
    reason: Clean
    status: "True"
    type: Planned
  - lastTransitionTime: "2027-01-08T21:30:28Z"
    message: 1 of 1 components are ready
    observedGeneration: 1
    reason: AllReady
    status: "True"
    type: Ready
  history:
  - changedBy: kubectl
    chart:
      digest: sha256:5b73b9eab82b6c573a25738e240f0e4b9f6d40908abad1b4b361cbb1bd6206bb
      ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/spared
      version: 1.0.0
    chartName: spared
    chartVersion: 1.0.0
    generation: 1
    installedAt: "2027-01-08T21:30:28Z"
    ready: true
    renderVersion: 2
    revision: 1
    route:
      mode: Shared
  lastAppliedChart:
    digest: sha256:5b73b9eab82b6c573a25738e240f0e4b9f6d40908abad1b4b361cbb1bd6206bb
    ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/spared
    version: 1.0.0
  message: 1 of 1 components are ready
  observedGeneration: 1
  phase: Ready
  plan:
    changes: {}
    chart:
      annotations:
        zaentrum.io/addon: "true"
        zaentrum.io/primary: spared
      digest: sha256:5b73b9eab82b6c573a25738e240f0e4b9f6d40908abad1b4b361cbb1bd6206bb
      name: spared
      requested:
        ref: oci://127.0.0.1:35689/testrecordrelease-prunes-1/charts/spared
        version: 1.0.0
      version: 1.0.0
    details:
    - id: guardrail
      index: 0
      list: warnings
      object:
        kind: Deployment
        name: spared
      rule: pinned-digest
      text: the image has no digest
    - id: guardrail
      index: 1
      list: warnings
      object:
        kind: Deployment
        name: spared
      rule: resource-requests
      text: no resource requests
    - id: guardrail
      index: 2
      list: warnings
      object:
        kind: Deployment
        name: spared
      rule: primary-readiness
      text: no readiness probe on the primary
    findings:
    - id: pinned-digest
      level: warn
      object:
        kind: Deployment
        name: spared
      path: spec.template.spec.containers[0].image
      title: images are pinned by digest
    - id: resource-requests
      level: warn
      object:
        kind: Deployment
        name: spared
      path: spec.template.spec.containers[0].resources
      title: containers set resource requests
    - id: primary-readiness
      level: warn
      object:
        kind: Deployment
        name: spared
      path: spec.template.spec.containers
      title: primary has a readiness probe
    inputs:
    - path: hooks.fault
      state: unset
    - path: key
      state: generated
    objects:
    - kind: Secret
      name: spared
    - kind: PersistentVolumeClaim
      name: spared
    - kind: Service
      name: spared
    - kind: Deployment
      name: spared
    valuesOutline: '{}'
    valuesSchema: "{\"type\": \"object\", \"properties\": {\"hooks\": {\"type\": \"object\",
      \"properties\": {\"fault\": {\"type\": \"boolean\"}}},\n\t\t\"key\": {\"type\":
      \"string\", \"writeOnly\": true, \"x-zaentrum-generate\": \"random-hex-32\"}}}"
    volumes:
    - name: spared
      size: 1Gi
    warnings:
    - 'Deployment/spared: the image has no digest (spec.template.spec.containers[0].image)'
    - 'Deployment/spared: no resource requests (spec.template.spec.containers[0].resources)'
    - 'Deployment/spared: no readiness probe on the primary (spec.template.spec.containers)'
    workloads:
    - images:
      - example.org/app:1
      kind: Deployment
      name: spared
  valuesSecrets:
  - createdAt: "2027-01-08T21:30:27Z"
    generated: true
    keys:
    - key
    name: zaentrum-addon-spared-generated
  volumeClaims:
  - spared
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: 68313a323682bad17435da4ca3b2fcba89fd970179cfa226872c8b008150db89
    zaentrum.io/owner: b5dacde3-27e2-41a6-9339-8a0f3789bec8/discarded
  creationTimestamp: "2027-01-08T21:30:29Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: discarded
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: discarded
  name: discarded
  namespace: testrecordrelease-prunes-1
  resourceVersion: "818"
  uid: e5887771-c0e3-4a1e-8938-924bfe321c62
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-e5887771-c0e3-4a1e-8938-924bfe321c62
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: e4118e9090e981bf3be2597ea8e5d9f97b3ce796e3dd44a025422187e3f78633
    zaentrum.io/owner: f44c34c2-7a09-481c-b19d-bb594694a4b3/first
  creationTimestamp: "2027-01-08T21:30:19Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: ledger
  name: first
  namespace: testrecordrelease-prunes-1
  resourceVersion: "586"
  uid: f2f27235-3481-4b1c-b8b2-59bd6703fe92
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-f2f27235-3481-4b1c-b8b2-59bd6703fe92
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: 099e0b8f58ec4000191e43b07da6d4471bd0782de7610d13f24d94f1ed761c6c
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2027-01-08T21:30:10Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: herbarium
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: herbarium
  name: herbarium
  namespace: testrecordrelease-prunes-1
  resourceVersion: "426"
  uid: 249e8c36-6d7b-4276-ac4d-3152fae91a0b
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-249e8c36-6d7b-4276-ac4d-3152fae91a0b
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
  creationTimestamp: "2027-01-08T21:30:04Z"
  finalizers:
  - kubernetes.io/pvc-protection
  name: media
  namespace: testrecordrelease-prunes-1
  resourceVersion: "318"
  uid: e31c67fd-d815-4db9-8796-8f88079cc488
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-e31c67fd-d815-4db9-8796-8f88079cc488
status:
  accessModes:
  - ReadWriteMany
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    templates.zaentrum.io/family: testrecordrelease-prunes-1/stores
    templates.zaentrum.io/instance: testrecordrelease-prunes-1/stores
    templates.zaentrum.io/object: PersistentVolumeClaim/testrecordrelease-prunes-1/rendered
    zaentrum.io/applied: 896eb9520813a65b3f344a482b9fef1eaf8d9b4ac452bd13310c9424f45a380e
  creationTimestamp: "2027-01-08T21:30:17Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    templates.zaentrum.io/kept: 8116ee46d0b0f3476076
  name: rendered
  namespace: testrecordrelease-prunes-1
  resourceVersion: "556"
  uid: efe33212-47e0-4f6a-b009-c3c59f456cc0
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: unprovisioned
  volumeMode: Filesystem
status:
  phase: Pending
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: 56872b8df7330179e1d2db367eee5038ad8531626003dd1f1419a8b57d6e13a0
    zaentrum.io/owner: f44c34c2-7a09-481c-b19d-bb594694a4b3/second
  creationTimestamp: "2027-01-08T21:30:21Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: ledger
  name: second
  namespace: testrecordrelease-prunes-1
  resourceVersion: "635"
  uid: e4b4dcf4-26b6-423f-b93d-13b0350e0b15
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-e4b4dcf4-26b6-423f-b93d-13b0350e0b15
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: f0e3ec56a327c9829cf59b036cb94efde580e3e3c79991969d66f941ffc64f9f
    zaentrum.io/kept: "true"
    zaentrum.io/owner: kept
  creationTimestamp: "2027-01-08T21:30:22Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: seeds
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: seeds
  name: seeds
  namespace: testrecordrelease-prunes-1
  resourceVersion: "735"
  uid: 8b51e5a2-f1ea-415e-96c9-dc2b7ede3eaa
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-8b51e5a2-f1ea-415e-96c9-dc2b7ede3eaa
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: a9d2298ff16f8e86cd40cbb2c1c236802a2862c0fb7b83eb3e8d29a902469ae0
    zaentrum.io/owner: 6b4fa085-69d9-4254-ba73-6b265add28c1/spared
  creationTimestamp: "2027-01-08T21:30:28Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: spared
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-prunes-1-addons
    zaentrum.io/addon: spared
  name: spared
  namespace: testrecordrelease-prunes-1
  resourceVersion: "776"
  uid: 332d9cca-0aec-4674-8825-a956629a9ffa
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-332d9cca-0aec-4674-8825-a956629a9ffa
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: apps/v1
data:
  data:
  - PersistentVolumeClaim
  instance: stores
kind: ControllerRevision
metadata:
  creationTimestamp: "2027-01-08T21:30:18Z"
  labels:
    templates.zaentrum.io/kept: 8116ee46d0b0f3476076
    templates.zaentrum.io/saved-key: 8116ee46d0b0f3476076
  name: zae-templates-kept-8116ee46d0b0f3476076
  namespace: testrecordrelease-prunes-1
  resourceVersion: "555"
  uid: f702c6f5-3b6e-4f4c-aa90-626e61dd71ca
revision: 0
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-08T21:30:29Z","addonUID":"b5dacde3-27e2-41a6-9339-8a0f3789bec8","revision":{"chartName":"discarded","version":"1.0.0","valuesFrom":[]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:29Z"
  labels:
    zaentrum.io/addon: discarded
  name: zaentrum-addon-record.discarded
  namespace: testrecordrelease-prunes-1
  resourceVersion: "805"
  uid: 61ea2053-d2a5-41fa-86c2-dab0f4ef5fd3
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-08T21:30:10Z","addonUID":"ad0c3b54-4133-40d2-856d-039f58147b18","revision":{"chartName":"herbarium","version":"1.0.0","valuesFrom":[]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:10Z"
  labels:
    zaentrum.io/addon: herbarium
  name: zaentrum-addon-record.herbarium
  namespace: testrecordrelease-prunes-1
  resourceVersion: "385"
  uid: 60ccdc56-9c3e-42e4-81fa-00e6078925a9
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-08T21:30:21Z","addonUID":"f44c34c2-7a09-481c-b19d-bb594694a4b3","revision":{"chartName":"ledger","version":"1.0.0","values":{"claim":"second","fault":"image-pull"},"valuesFrom":[]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:19Z"
  labels:
    zaentrum.io/addon: ledger
  name: zaentrum-addon-record.ledger
  namespace: testrecordrelease-prunes-1
  resourceVersion: "613"
  uid: f5ea9b4f-81f8-4b6d-8270-eb1a0ddc681d
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-08T21:30:25Z","addonUID":"10a28c37-6b8c-4b81-8c5a-f8b464331d6d","revision":{"chartName":"seeds","version":"1.0.0","values":{"hooks":{"fault":true}},"valuesFrom":[],"pendingJobs":["seed"]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:22Z"
  labels:
    zaentrum.io/addon: seeds
  name: zaentrum-addon-record.seeds
  namespace: testrecordrelease-prunes-1
  resourceVersion: "719"
  uid: a2a809b7-1654-40b4-ad48-60cd3b388893
---
apiVersion: v1
data:
  record.json: '{"formatVersion":1,"updatedAt":"2027-01-08T21:30:28Z","addonUID":"6b4fa085-69d9-4254-ba73-6b265add28c1","revision":{"chartName":"spared","version":"1.0.0","valuesFrom":[]}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:28Z"
  labels:
    zaentrum.io/addon: spared
  name: zaentrum-addon-record.spared
  namespace: testrecordrelease-prunes-1
  resourceVersion: "763"
  uid: 2b3f6e69-d512-4537-a2a9-65d77db81769
---
apiVersion: v1
data:
  record.json: '{"service":"postgres/orchard","spec":{"mode":"managed","managed":{"consumersOnly":true},"deletionPolicy":"Delete"},"status":{"datastore":{"mode":"managed","ref":"Cluster/orchard","provenance":"owned","objectUID":"d9d41289-a02d-4901-9fce-4ceb209125dc","database":{"name":"app","owner":"app","encoding":"UTF8","collate":"C.UTF-8","ctype":"C.UTF-8"},"databaseUID":"d9d41289-a02d-4901-9fce-4ceb209125dc"},"applied":{"mode":"managed","ref":"Cluster/orchard","orphans":[{"kind":"Cluster","name":"orchard","uid":"d9d41289-a02d-4901-9fce-4ceb209125dc"}],"capabilities":["cloudnative-pg"]}}}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-08T21:30:17Z"
  labels:
    zaentrum.io/pruned-service: postgres
  name: zaentrum-addon-pruned.postgres.orchard
  namespace: testrecordrelease-prunes-1
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    name: orchard
    uid: d9d41289-a02d-4901-9fce-4ceb209125dc
  resourceVersion: "530"
  uid: 3d0eb126-02a8-4311-843b-a7649f0fcd7b
