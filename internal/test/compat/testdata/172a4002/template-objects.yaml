---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "445"
  uid: 93b81c51-a5fa-48a8-b98e-321705fe776d
spec:
  gotemplate: |
    {{- range list "a" "b" "c" "d" }}
    ---
    {apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: member-{{ . }} }, spec: {templateRef: {name: member}}}
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: member
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "485"
  uid: 6d7f7c2c-5ef1-4e06-b0d3-90721fddace2
spec:
  gotemplate: |
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/family: "true"}}
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T10:05:25Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: shared-keys
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "350"
  uid: de69d8dc-1d34-4b82-916f-a64fbd33aeac
spec:
  gotemplate: |
    {{ $name := .instance.name }}{{ $note := .parameters.note }}{{- $password := randAlphaNum 32 }}
    {{- $users := list (htpasswd "ada" $password) (htpasswd "bob" "fixed-password") | join "\n" }}
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-server}, stringData: {password: {{ quote $password }}, id: {{ uuidv4 | quote }} }}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-client}, stringData: {password: {{ quote $password }}, url: "redis://:{{ $password }}@db"}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}-users}, stringData: {auth: {{ quote $users }} }}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: {{ $name }} }, data: {note: {{ quote $note }} }}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {{ $name }} }
    spec:
      selector: {matchLabels: {app: {{ $name }} }}
      template:
        metadata:
          labels: {app: {{ $name }} }
          annotations:
            checksum/users: {{ sha256sum $users | quote }}
            checksum/config: {{ print $name $password | sha256sum | quote }}
        spec:
          containers: [{name: app, image: "ghcr.io/example/tiny:1.0.0"}]
  parameters:
  - name: note
    required: true
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: 5FJRGQX7ZYDQVK2NMASGIEQ2GT
    templates.zaentrum.io/checkpoint: '{"uid":"d4185fa4-0432-406b-a156-c3f75c21017c","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T10:05:27Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: diverged
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "422"
  uid: d4185fa4-0432-406b-a156-c3f75c21017c
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-1/diverged
  - Deployment/testrecordrelease-templatekeys-1/diverged
  - Secret/testrecordrelease-templatekeys-1/diverged-client
  - Secret/testrecordrelease-templatekeys-1/diverged-server
  - Secret/testrecordrelease-templatekeys-1/diverged-users
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:27Z"
    message: applied 5 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  - apiVersion: apps/v1
    kind: Deployment
  message: 'applied 5 objects; a shared key differs in Secret/testrecordrelease-templatekeys-1/diverged-server;
    to make its copies equal, see: zae template status diverged -n testrecordrelease-templatekeys-1'
  objects: 5
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: de69d8dc-1d34-4b82-916f-a64fbd33aeac
  phase: Ready
  random:
  - differing:
    - key: password
      source: Secret/testrecordrelease-templatekeys-1/diverged-client
    group: 1
    kept:
    - id
    - password
    kind: Secret
    name: diverged-server
    namespace: testrecordrelease-templatekeys-1
  - group: 1
    kept:
    - password
    - url
    kind: Secret
    name: diverged-client
    namespace: testrecordrelease-templatekeys-1
  - kind: Secret
    name: diverged-users
    namespace: testrecordrelease-templatekeys-1
  - kind: Deployment
    name: diverged
    namespace: testrecordrelease-templatekeys-1
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: JPNRTF5CZTY3BRVWE2FAFRHELW
    templates.zaentrum.io/checkpoint: '{"uid":"d29aed66-9b03-4089-b0ec-b8db98622811","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T10:05:25Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: equal
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "411"
  uid: d29aed66-9b03-4089-b0ec-b8db98622811
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-1/equal
  - Deployment/testrecordrelease-templatekeys-1/equal
  - Secret/testrecordrelease-templatekeys-1/equal-client
  - Secret/testrecordrelease-templatekeys-1/equal-server
  - Secret/testrecordrelease-templatekeys-1/equal-users
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:26Z"
    message: applied 5 objects
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  - apiVersion: apps/v1
    kind: Deployment
  message: applied 5 objects
  messageRoutine: true
  objects: 5
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: de69d8dc-1d34-4b82-916f-a64fbd33aeac
  phase: Ready
  random:
  - group: 1
    kept:
    - password
    - url
    kind: Secret
    name: equal-client
    namespace: testrecordrelease-templatekeys-1
  - group: 1
    kept:
    - id
    - password
    kind: Secret
    name: equal-server
    namespace: testrecordrelease-templatekeys-1
  - kind: Secret
    name: equal-users
    namespace: testrecordrelease-templatekeys-1
  - kind: Deployment
    name: equal
    namespace: testrecordrelease-templatekeys-1
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"bdbcca99-0a05-4b91-a04d-e4f7aa34e207","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "495"
  uid: bdbcca99-0a05-4b91-a04d-e4f7aa34e207
spec:
  templateRef:
    name: family
status:
  applied: true
  childBrake:
    baseline: 12
    engaged: true
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:34Z"
    message: 'deleting 12 objects needs approval: run zae template approve family
      -n testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
      and 9 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:05:34Z"
    message: 'deleting 12 objects needs approval: run zae template approve family
      -n testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
      and 9 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-02T10:05:34Z"
    message: 'deleting 12 objects needs approval: run zae template approve family
      -n testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
      and 9 more'
    observedGeneration: 1
    reason: MassDeletion
    status: "True"
    type: PruneHeld
  heldPrune:
    count: 12
    data:
      count: 12
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-a-0
      - Secret/testrecordrelease-templatekeys-1/member-a-1
      - Secret/testrecordrelease-templatekeys-1/member-a-2
      - Secret/testrecordrelease-templatekeys-1/member-b-0
      - Secret/testrecordrelease-templatekeys-1/member-b-1
      - Secret/testrecordrelease-templatekeys-1/member-b-2
      - Secret/testrecordrelease-templatekeys-1/member-c-0
      - Secret/testrecordrelease-templatekeys-1/member-c-1
      - Secret/testrecordrelease-templatekeys-1/member-c-2
      - Secret/testrecordrelease-templatekeys-1/member-d-0
      - Secret/testrecordrelease-templatekeys-1/member-d-1
      - Secret/testrecordrelease-templatekeys-1/member-d-2
    digest: 19596099a2befec20282fdb57ec664e143b5fa089271fa37f9ef25e576b9c7a7
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-a-0
    - Secret/testrecordrelease-templatekeys-1/member-a-1
    - Secret/testrecordrelease-templatekeys-1/member-a-2
    - Secret/testrecordrelease-templatekeys-1/member-b-0
    - Secret/testrecordrelease-templatekeys-1/member-b-1
    - Secret/testrecordrelease-templatekeys-1/member-b-2
    - Secret/testrecordrelease-templatekeys-1/member-c-0
    - Secret/testrecordrelease-templatekeys-1/member-c-1
    - Secret/testrecordrelease-templatekeys-1/member-c-2
    - Secret/testrecordrelease-templatekeys-1/member-d-0
    - Secret/testrecordrelease-templatekeys-1/member-d-1
    - Secret/testrecordrelease-templatekeys-1/member-d-2
  kinds:
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: 'deleting 12 objects needs approval: run zae template approve family -n
    testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
    Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
    and 9 more'
  objects: 4
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: 93b81c51-a5fa-48a8-b98e-321705fe776d
  phase: Pending
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"6c252813-d392-4d63-b918-523647720792","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-a
    zaentrum.io/applied: 12fa05dca4deec4a12abcdfde03ad34f501d5e9d8bd49dd3ed64cbdc6dacd280
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: bdbcca99-0a05-4b91-a04d-e4f7aa34e207
  name: member-a
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "499"
  uid: 6c252813-d392-4d63-b918-523647720792
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:31Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:05:33Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
    Secret/testrecordrelease-templatekeys-1/member-a-1, Secret/testrecordrelease-templatekeys-1/member-a-2
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 6d7f7c2c-5ef1-4e06-b0d3-90721fddace2
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 3
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-a-0
      - Secret/testrecordrelease-templatekeys-1/member-a-1
      - Secret/testrecordrelease-templatekeys-1/member-a-2
    deleteAfter: "2027-01-02T10:06:33Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"10e57fb5-41d7-4cc5-9200-881311dee84d","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-b
    zaentrum.io/applied: 3c965c890a3e8e1364023f34852799d6310e7e0244e5fa2b7f4d68ec1b5a00f6
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: bdbcca99-0a05-4b91-a04d-e4f7aa34e207
  name: member-b
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "500"
  uid: 10e57fb5-41d7-4cc5-9200-881311dee84d
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:31Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0,
      Secret/testrecordrelease-templatekeys-1/member-b-1, Secret/testrecordrelease-templatekeys-1/member-b-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:05:33Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0,
      Secret/testrecordrelease-templatekeys-1/member-b-1, Secret/testrecordrelease-templatekeys-1/member-b-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0,
    Secret/testrecordrelease-templatekeys-1/member-b-1, Secret/testrecordrelease-templatekeys-1/member-b-2
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 6d7f7c2c-5ef1-4e06-b0d3-90721fddace2
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 3
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-b-0
      - Secret/testrecordrelease-templatekeys-1/member-b-1
      - Secret/testrecordrelease-templatekeys-1/member-b-2
    deleteAfter: "2027-01-02T10:06:33Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"693dd5b8-e751-414e-a2ee-7e07848ccb53","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-c
    zaentrum.io/applied: fe113cef06b8b365aba7647c1db773acdb61e6db0b8bf3ce1944e6e95e2f0c49
  creationTimestamp: "2027-01-02T10:05:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: bdbcca99-0a05-4b91-a04d-e4f7aa34e207
  name: member-c
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "498"
  uid: 693dd5b8-e751-414e-a2ee-7e07848ccb53
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:31Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0,
      Secret/testrecordrelease-templatekeys-1/member-c-1, Secret/testrecordrelease-templatekeys-1/member-c-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:05:33Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0,
      Secret/testrecordrelease-templatekeys-1/member-c-1, Secret/testrecordrelease-templatekeys-1/member-c-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0,
    Secret/testrecordrelease-templatekeys-1/member-c-1, Secret/testrecordrelease-templatekeys-1/member-c-2
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 6d7f7c2c-5ef1-4e06-b0d3-90721fddace2
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 3
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-c-0
      - Secret/testrecordrelease-templatekeys-1/member-c-1
      - Secret/testrecordrelease-templatekeys-1/member-c-2
    deleteAfter: "2027-01-02T10:06:33Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"efd0a3dc-29ca-4a04-959f-c3110c3e5e4f","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-d
    zaentrum.io/applied: e4a9da46d16ba52435c2d448368603e79a0afdb4654eebd5fe1f2b6ed2637ad4
  creationTimestamp: "2027-01-02T10:05:31Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: bdbcca99-0a05-4b91-a04d-e4f7aa34e207
  name: member-d
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "497"
  uid: efd0a3dc-29ca-4a04-959f-c3110c3e5e4f
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:31Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0,
      Secret/testrecordrelease-templatekeys-1/member-d-1, Secret/testrecordrelease-templatekeys-1/member-d-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:05:33Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0,
      Secret/testrecordrelease-templatekeys-1/member-d-1, Secret/testrecordrelease-templatekeys-1/member-d-2
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0,
    Secret/testrecordrelease-templatekeys-1/member-d-1, Secret/testrecordrelease-templatekeys-1/member-d-2
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 6d7f7c2c-5ef1-4e06-b0d3-90721fddace2
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 3
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-d-0
      - Secret/testrecordrelease-templatekeys-1/member-d-1
      - Secret/testrecordrelease-templatekeys-1/member-d-2
    deleteAfter: "2027-01-02T10:06:33Z"
  phase: Ready
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/random: 5ff881734f423d1794f11765f288071a36d096a7d816a33fe7c58604e44db8fe
    zaentrum.io/applied: 9d4f79847ecc2e0c4f3da53ecd6a36c16d3156336613da74357e0c2800f00b1e
  creationTimestamp: "2027-01-02T10:05:27Z"
  generation: 2
  labels:
    templates.zaentrum.io/owner: d4185fa4-0432-406b-a156-c3f75c21017c
  name: diverged
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "441"
  uid: 77306e80-0c35-4b5e-b091-b0fa432fc27b
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: diverged
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        checksum/config: 2b6be460f8dc0983c7a2ecbd87c1a292fdfa2d4138624a3a2ddf52cd1a8e568b
        checksum/users: efd614cd461992e27b79768bcec21909d5c63ef2ea5613c8300dc0f3ef76de2f
      labels:
        app: diverged
    spec:
      containers:
      - image: ghcr.io/example/tiny:1.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:27Z"
    lastUpdateTime: "2027-01-02T10:05:27Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T10:05:27Z"
    lastUpdateTime: "2027-01-02T10:05:30Z"
    message: ReplicaSet "diverged-59bfc775c6" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "1"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/random: d1da37aa858808d1baf37aafd142df36759b6e57170fa88cd717355e7089b2b2
    zaentrum.io/applied: eda40a156f122d6800933507bca2f48797804f7b071475548edb060e2b94a6e2
  creationTimestamp: "2027-01-02T10:05:26Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: d29aed66-9b03-4089-b0ec-b8db98622811
  name: equal
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "373"
  uid: 0a4baf61-cf99-48c9-9273-dd3bf4b4770e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: equal
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        checksum/config: d45b7c5a1b3fca671b97bcbd07e3d799649a0c60a1f40139d11b9219cfe1fe70
        checksum/users: 4796847ce9d3a3f851cdb5ee6e1eefb1adbd27725e7f852694c9a7df062630cc
      labels:
        app: equal
    spec:
      containers:
      - image: ghcr.io/example/tiny:1.0.0
        imagePullPolicy: IfNotPresent
        name: app
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-02T10:05:26Z"
    lastUpdateTime: "2027-01-02T10:05:26Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T10:05:26Z"
    lastUpdateTime: "2027-01-02T10:05:26Z"
    message: ReplicaSet "equal-7c454dd676" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: v1
data:
  password: RFNSVjNPVVZGT0M1M0dJU0VTNUtLSUdDQ1BhYmNkZWY=
  url: cmVkaXM6Ly86RFNSVjNPVVZGT0M1M0dJU0VTNUtLSUdDQ1BhYmNkZWZAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-client
    zaentrum.io/applied: 6751322ef5b51d008c89ec5628202651bb514e1c6512a40ca5c6f48824770589
  creationTimestamp: "2027-01-02T10:05:27Z"
  labels:
    templates.zaentrum.io/owner: d4185fa4-0432-406b-a156-c3f75c21017c
  name: diverged-client
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "416"
  uid: 46e3fd81-fa2d-430e-b6c3-2705d6efa546
type: Opaque
---
apiVersion: v1
data:
  id: ZDJkMGYzMjMtOGY5NS00MmM1LTljYWEtMWUxNzQxMmFkZDBk
  password: TkZjUXBlT3pPd09zQmZ4aXo2Z1dIS2NuYllzejVMeVE=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-server
    zaentrum.io/applied: ff8369b59db8ccc38a1222c218fe4392da4e00688120130c6328a339d48813ea
  creationTimestamp: "2027-01-02T10:05:27Z"
  labels:
    templates.zaentrum.io/owner: d4185fa4-0432-406b-a156-c3f75c21017c
  name: diverged-server
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "380"
  uid: 0f947c0c-57ca-44b2-b1e8-2d6c7b141cd2
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCRRSGZpL0FPT2VxMGxGUnJGRmJlRksuMnRiczl3Nk96OWFkNjR6SFFOcDdXVWFPdlovZ1pKdQpib2I6JDJhJDEwJGNvMlA5UDlKai44dWx3cTFQdWRkQU84OUlqVDVNcG1aN0pvYXJib2FKRTFLNi9NZmVUakJP
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-users
    zaentrum.io/applied: 6900f197cebc662e6dd8beca2478e37c4c0bd80449d5181ed94a2fb10730ecdb
  creationTimestamp: "2027-01-02T10:05:27Z"
  labels:
    templates.zaentrum.io/owner: d4185fa4-0432-406b-a156-c3f75c21017c
  name: diverged-users
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "382"
  uid: b784f16b-2c45-49b2-a0f6-8f77cf6df2d3
type: Opaque
---
apiVersion: v1
data:
  password: Tkc4azJiT0ZxVlJMUFk4dm1ibkpvbWxJSll4MlU0MXU=
  url: cmVkaXM6Ly86Tkc4azJiT0ZxVlJMUFk4dm1ibkpvbWxJSll4MlU0MXVAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-client
    zaentrum.io/applied: d31a9fe376331bcf944052c2c13ea744d39787dbe206a8d479a1bb97db84e84f
  creationTimestamp: "2027-01-02T10:05:26Z"
  labels:
    templates.zaentrum.io/owner: d29aed66-9b03-4089-b0ec-b8db98622811
  name: equal-client
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "355"
  uid: aab6221e-c4e5-41fd-a9ca-a3796b9fc2bf
type: Opaque
---
apiVersion: v1
data:
  id: NzgwNDU1MGMtMWYyZS00NWE2LThmODItMWU2NmVhZjIyNWFm
  password: Tkc4azJiT0ZxVlJMUFk4dm1ibkpvbWxJSll4MlU0MXU=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-server
    zaentrum.io/applied: a8a65aec4629d4db5c73eb0339390493737bebdd26e70550a4f05dc9dc4132b4
  creationTimestamp: "2027-01-02T10:05:26Z"
  labels:
    templates.zaentrum.io/owner: d29aed66-9b03-4089-b0ec-b8db98622811
  name: equal-server
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "354"
  uid: e3759a66-3344-48e8-9ceb-55e2746e5350
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCRWaFhEVEs5QUxwVUxFZGFEV2dFOXQucEltemtLQjZDYnEvRFlORHlNeHhTUGZnR3pVSUxHcQpib2I6JDJhJDEwJGZTZWc4enIzNjlpNG92TmRkNFd0Ry5nYUpFbmxJd09HamZETUVnZW41WWo3ZzIzMWh2WG5p
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-users
    zaentrum.io/applied: 6444baa3904856b98e70a595a14f87da5d9f73fd156f9733abfdeff1408c019a
  creationTimestamp: "2027-01-02T10:05:26Z"
  labels:
    templates.zaentrum.io/owner: d29aed66-9b03-4089-b0ec-b8db98622811
  name: equal-users
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "356"
  uid: dfe3a754-ca7c-4ec5-8f4a-f71a9841b808
type: Opaque
---
apiVersion: v1
data:
  key: NldWWVpVTkpzYmZ6d1BBTldHMUVjNTFyY0RndTloQU0=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-a
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-a-0
    zaentrum.io/applied: 6874ab323cb07830798b54235b275815e49ce29b4815b2f69369e28781875ea0
  creationTimestamp: "2027-01-02T10:05:30Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 6c252813-d392-4d63-b918-523647720792
  name: member-a-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "455"
  uid: d56c2ec9-b830-43e7-9ca8-8ea223b8f764
type: Opaque
---
apiVersion: v1
data:
  key: T29FQTFBMUxWSklZb0lyaVpzc3pMWTVNb2t4VUZqeWw=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-a
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-a-1
    zaentrum.io/applied: fea38e08ccd083b114434a27a5aa20d652c30fec3db202a3f4951f9a9f6f2982
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 6c252813-d392-4d63-b918-523647720792
  name: member-a-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "459"
  uid: f5ab3abf-032e-4909-ad0d-b16f6975ce96
type: Opaque
---
apiVersion: v1
data:
  key: MVk3aHR5U1pCMXlaaUk5OFZzRGFlNDFLVk1mTk1qejE=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-a
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-a-2
    zaentrum.io/applied: 88fea36ab83fafb919a6d290478c08ce183cdbbf0a946943f887bce4de56591d
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 6c252813-d392-4d63-b918-523647720792
  name: member-a-2
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "465"
  uid: 174a5191-7979-4e7f-8e41-972bffec0eea
type: Opaque
---
apiVersion: v1
data:
  key: ZEo2S2hOUnFDeUNkREs4MmNQTWMzcVRnVFk3Nmw5Tko=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-b
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-b-0
    zaentrum.io/applied: 42d801dcda89ec63f92ba52e1dcbb631395b1995d94bec4956ae44b81513295d
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 10e57fb5-41d7-4cc5-9200-881311dee84d
  name: member-b-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "462"
  uid: fe5b9108-efa0-4faf-9333-be52406eb4cb
type: Opaque
---
apiVersion: v1
data:
  key: V0JHaDlnYm5ySVpWdThVcnVDZkFtWmRXVzliRTUwMkY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-b
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-b-1
    zaentrum.io/applied: 9235847ae03d4739ded8eafccb520787a82f76c5d0fc023c24b7a0f0674fc927
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 10e57fb5-41d7-4cc5-9200-881311dee84d
  name: member-b-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "466"
  uid: 53371021-73e4-49f6-bcab-2c9e20927559
type: Opaque
---
apiVersion: v1
data:
  key: aWk2UWdnQkRqRTlvOElVSGoyU3g5eVF4b2VXTzRGcXA=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-b
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-b-2
    zaentrum.io/applied: a6ce06c4a781d6cc8affee1d146bd420677229397cdccabbada91bef1097eb8f
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 10e57fb5-41d7-4cc5-9200-881311dee84d
  name: member-b-2
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "469"
  uid: b5efab80-afd0-4746-bce2-6cc1247a8dcf
type: Opaque
---
apiVersion: v1
data:
  key: eXRseGs2TDloQkRGeGhLZ1daWkVCN3dsbmR0cEMwOGg=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-c
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-c-0
    zaentrum.io/applied: 1349acf19956fe93a164bd08476aed04fee0a3d9739f3faa8586824bdfb79563
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 693dd5b8-e751-414e-a2ee-7e07848ccb53
  name: member-c-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "470"
  uid: bbed7269-4e93-444f-917e-426699fc42af
type: Opaque
---
apiVersion: v1
data:
  key: NTR4V25HVlRVSnZ5Z0p1UHE0aWRCV1Bwd1NUZWJDblI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-c
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-c-1
    zaentrum.io/applied: 7a4d62d28fcb8e009af00fd10b35751e34df308077318c29917a1d0dbb2c2513
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 693dd5b8-e751-414e-a2ee-7e07848ccb53
  name: member-c-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "473"
  uid: 6123b27d-cf14-40bd-8d57-f14d7c63d000
type: Opaque
---
apiVersion: v1
data:
  key: TVUxMmU1a3B6MVY4clhYczRTUVpJclpmWXBZajZpMVI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-c
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-c-2
    zaentrum.io/applied: aa6d6e1c97af6283b824e39eee699c3a367785c264ca4a60b8b6ce2447c3f5f9
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: 693dd5b8-e751-414e-a2ee-7e07848ccb53
  name: member-c-2
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "475"
  uid: a98e27bc-77a4-4036-9623-3c8cd7cb2205
type: Opaque
---
apiVersion: v1
data:
  key: MGNSQkFUekJtU0pjTlRvdjY4VzVsUldabnBxTXpTdHo=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-d
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-d-0
    zaentrum.io/applied: 47b2c43d568c3c7d57f350aaad37ad6d7dc9ca65b9c564af21ba5c435e5e3f36
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: efd0a3dc-29ca-4a04-959f-c3110c3e5e4f
  name: member-d-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "471"
  uid: 01d8ec9c-4f3e-4c82-aa71-07fa68c4d254
type: Opaque
---
apiVersion: v1
data:
  key: azhOc3RMb2xscHhPclNhOUtPZk9VZzdCTkpzVU5iRkY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-d
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-d-1
    zaentrum.io/applied: a690d3e3755ab085580d98d75a38adb698d4e4ccc15c8bfe7e66becdb0c64e92
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: efd0a3dc-29ca-4a04-959f-c3110c3e5e4f
  name: member-d-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "474"
  uid: cf2f3c46-df06-448f-921f-787d1fc591b4
type: Opaque
---
apiVersion: v1
data:
  key: bHhFMXFEZWk4RGhxTWpuUWZXeXlQRVJzcFVKMDhVcGE=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-d
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-d-2
    zaentrum.io/applied: e0345f20aca1d7ea2ee668586af510d0facba5f1917205145572fefe06be0a60
  creationTimestamp: "2027-01-02T10:05:31Z"
  labels:
    example.org/family: "true"
    templates.zaentrum.io/owner: efd0a3dc-29ca-4a04-959f-c3110c3e5e4f
  name: member-d-2
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "476"
  uid: 8e6b5689-1416-4eab-b3f4-1ce32c63ef97
type: Opaque
