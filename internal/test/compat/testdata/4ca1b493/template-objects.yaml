---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T19:39:26Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 3
  name: braked
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1581"
  uid: 05cc8674-83be-4f3c-80c7-73543c6f10f9
spec:
  gotemplate: |
    {{- range until 2 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: braked}, annotations: { templates.zaentrum.io/data: "true" } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T19:39:20Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1510"
  uid: 1c00115a-5e09-44d7-b546-771175b8de20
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
  creationTimestamp: "2027-01-02T19:39:20Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: member
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1544"
  uid: eb38f52d-d7a9-4536-a433-c97ef000ecae
spec:
  gotemplate: |
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: member}, annotations: { templates.zaentrum.io/data: "true" } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T19:39:30Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: retired
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1601"
  uid: ed0f7779-a3aa-4341-a939-edc9e2865b81
spec:
  gotemplate: |
    {{- range until 1 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: retired}, annotations: {  } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-02T19:39:07Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: shared-keys
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1399"
  uid: c4f022dd-f00c-4c17-bbf0-21336cc8e97d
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
    templates.zaentrum.io/checkpoint: '{"uid":"d77d0599-b72b-47ba-9987-7d61456d2677","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:39:26Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: braked
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1584"
  uid: d77d0599-b72b-47ba-9987-7d61456d2677
spec:
  templateRef:
    name: braked
status:
  applied: true
  appliedObjects:
  - Secret/testrecordrelease-templatekeys-3/braked-0
  - Secret/testrecordrelease-templatekeys-3/braked-1
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:29Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/braked-2'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:29Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/braked-2'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-02T19:39:29Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/braked-2'
    observedGeneration: 1
    reason: MassDeletion
    status: "True"
    type: PruneHeld
  dataBrake:
    baseline: 3
    engaged: true
  heldPrune:
    count: 1
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-3/braked-2
    digest: cfe2a7a9e02231678ea367a2ee30fd3bdc66eb8979df7553544ea35433e1fbb4
    objects:
    - Secret/testrecordrelease-templatekeys-3/braked-2
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: 'deleting 1 object needs approval: run zae template approve braked -n testrecordrelease-templatekeys-3;
    this deletes the data in Secret/testrecordrelease-templatekeys-3/braked-2'
  objects: 3
  observedGeneration: 1
  observedTemplate:
    generation: 3
    uid: 05cc8674-83be-4f3c-80c7-73543c6f10f9
  phase: Pending
  random:
  - kept:
    - key
    kind: Secret
    name: braked-0
    namespace: testrecordrelease-templatekeys-3
  - kept:
    - key
    kind: Secret
    name: braked-1
    namespace: testrecordrelease-templatekeys-3
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: MV4XBDMOWWL5LP6BZXDRZZGTH5
    templates.zaentrum.io/checkpoint: '{"uid":"94c41bb4-e7d9-4970-a276-f63ec3550af2","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:39:10Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: diverged
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1494"
  uid: 94c41bb4-e7d9-4970-a276-f63ec3550af2
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-3/diverged
  - Deployment/testrecordrelease-templatekeys-3/diverged
  - Secret/testrecordrelease-templatekeys-3/diverged-client
  - Secret/testrecordrelease-templatekeys-3/diverged-server
  - Secret/testrecordrelease-templatekeys-3/diverged-users
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:11Z"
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
    - testrecordrelease-templatekeys-3
  - apiVersion: apps/v1
    kind: Deployment
  message: 'applied 5 objects; a shared key differs in Secret/testrecordrelease-templatekeys-3/diverged-server;
    to make its copies equal, see: zae template status diverged -n testrecordrelease-templatekeys-3'
  objects: 5
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: c4f022dd-f00c-4c17-bbf0-21336cc8e97d
  phase: Ready
  random:
  - differing:
    - key: password
      source: Secret/testrecordrelease-templatekeys-3/diverged-client
    group: 1
    kept:
    - id
    - password
    kind: Secret
    name: diverged-server
    namespace: testrecordrelease-templatekeys-3
  - group: 1
    kept:
    - password
    - url
    kind: Secret
    name: diverged-client
    namespace: testrecordrelease-templatekeys-3
  - kind: Secret
    name: diverged-users
    namespace: testrecordrelease-templatekeys-3
  - kind: Deployment
    name: diverged
    namespace: testrecordrelease-templatekeys-3
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: PB2BMA4XST7ICRT7PZQ34JWFSG
    templates.zaentrum.io/checkpoint: '{"uid":"1db609a0-19c2-4dc4-9870-2b310b1d2362","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:39:07Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: equal
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1471"
  uid: 1db609a0-19c2-4dc4-9870-2b310b1d2362
spec:
  parameters:
  - name: note
    value: first
  templateRef:
    name: shared-keys
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-3/equal
  - Deployment/testrecordrelease-templatekeys-3/equal
  - Secret/testrecordrelease-templatekeys-3/equal-client
  - Secret/testrecordrelease-templatekeys-3/equal-server
  - Secret/testrecordrelease-templatekeys-3/equal-users
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:09Z"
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
    - testrecordrelease-templatekeys-3
  - apiVersion: apps/v1
    kind: Deployment
  message: applied 5 objects
  messageRoutine: true
  objects: 5
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: c4f022dd-f00c-4c17-bbf0-21336cc8e97d
  phase: Ready
  random:
  - group: 1
    kept:
    - password
    - url
    kind: Secret
    name: equal-client
    namespace: testrecordrelease-templatekeys-3
  - group: 1
    kept:
    - id
    - password
    kind: Secret
    name: equal-server
    namespace: testrecordrelease-templatekeys-3
  - kind: Secret
    name: equal-users
    namespace: testrecordrelease-templatekeys-3
  - kind: Deployment
    name: equal
    namespace: testrecordrelease-templatekeys-3
    unkept:
    - spec.template.metadata.annotations[checksum/config]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"1e0d10cb-41e8-4788-bd01-178967dc41a5","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-02T19:39:20Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1553"
  uid: 1e0d10cb-41e8-4788-bd01-178967dc41a5
spec:
  templateRef:
    name: family
status:
  applied: true
  childBrake:
    baseline: 4
    engaged: true
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/member-a-0,
      Secret/testrecordrelease-templatekeys-3/member-b-0, Secret/testrecordrelease-templatekeys-3/member-c-0
      and 1 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/member-a-0,
      Secret/testrecordrelease-templatekeys-3/member-b-0, Secret/testrecordrelease-templatekeys-3/member-c-0
      and 1 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/member-a-0,
      Secret/testrecordrelease-templatekeys-3/member-b-0, Secret/testrecordrelease-templatekeys-3/member-c-0
      and 1 more'
    observedGeneration: 1
    reason: MassDeletion
    status: "True"
    type: PruneHeld
  heldPrune:
    count: 4
    data:
      count: 4
      objects:
      - Secret/testrecordrelease-templatekeys-3/member-a-0
      - Secret/testrecordrelease-templatekeys-3/member-b-0
      - Secret/testrecordrelease-templatekeys-3/member-c-0
      - Secret/testrecordrelease-templatekeys-3/member-d-0
    digest: d033acc51956c88c989d51ee47141f0b0e3c27037854e97b513a0d8be5ea5093
    objects:
    - Secret/testrecordrelease-templatekeys-3/member-a-0
    - Secret/testrecordrelease-templatekeys-3/member-b-0
    - Secret/testrecordrelease-templatekeys-3/member-c-0
    - Secret/testrecordrelease-templatekeys-3/member-d-0
  kinds:
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: 'deleting 4 objects needs approval: run zae template approve family -n
    testrecordrelease-templatekeys-3; this deletes the data in Secret/testrecordrelease-templatekeys-3/member-a-0,
    Secret/testrecordrelease-templatekeys-3/member-b-0, Secret/testrecordrelease-templatekeys-3/member-c-0
    and 1 more'
  objects: 4
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: 1c00115a-5e09-44d7-b546-771175b8de20
  phase: Pending
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"a5a48875-3765-425b-b7cb-862ce7610d0a","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-3/member-a
    zaentrum.io/applied: 514762064086694c00d030d561ac5a1c6f87dd833e220118097a77d7410cc988
  creationTimestamp: "2027-01-02T19:39:20Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1e0d10cb-41e8-4788-bd01-178967dc41a5
  name: member-a
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1558"
  uid: a5a48875-3765-425b-b7cb-862ce7610d0a
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:21Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-a-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-a-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-a-0
    needs the approval of instance testrecordrelease-templatekeys-3/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: eb38f52d-d7a9-4536-a433-c97ef000ecae
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-3/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-3/member-a-0
    deleteAfter: "2027-01-02T19:40:25Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"12473718-6beb-4b17-a144-edd83c80ecc1","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-3/member-b
    zaentrum.io/applied: adbe70f500e491c856e9d8d68e71eb10e84575073afd3dae25fcc3076df92195
  creationTimestamp: "2027-01-02T19:39:21Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1e0d10cb-41e8-4788-bd01-178967dc41a5
  name: member-b
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1559"
  uid: 12473718-6beb-4b17-a144-edd83c80ecc1
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:21Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-b-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-b-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-b-0
    needs the approval of instance testrecordrelease-templatekeys-3/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: eb38f52d-d7a9-4536-a433-c97ef000ecae
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-3/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-3/member-b-0
    deleteAfter: "2027-01-02T19:40:25Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"2e7edd3e-e46e-42e3-bb4c-b8b18039d08d","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-3/member-c
    zaentrum.io/applied: ec697ffdda9b49380dc1ff5b8e2ff54defb135eb5dc91e09e883a25943d3b34d
  creationTimestamp: "2027-01-02T19:39:21Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1e0d10cb-41e8-4788-bd01-178967dc41a5
  name: member-c
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1557"
  uid: 2e7edd3e-e46e-42e3-bb4c-b8b18039d08d
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:21Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-c-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-c-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-c-0
    needs the approval of instance testrecordrelease-templatekeys-3/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: eb38f52d-d7a9-4536-a433-c97ef000ecae
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-3/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-3/member-c-0
    deleteAfter: "2027-01-02T19:40:25Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"b7cf892a-70eb-4c0c-8e4b-811a94a39f1c","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-3/member-d
    zaentrum.io/applied: 0dfc9ea0f382020471dbb38da286274a4bd79e369743224880f5e8a2d74a7ad4
  creationTimestamp: "2027-01-02T19:39:21Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1e0d10cb-41e8-4788-bd01-178967dc41a5
  name: member-d
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1556"
  uid: b7cf892a-70eb-4c0c-8e4b-811a94a39f1c
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:21Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-d-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T19:39:25Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-d-0
      needs the approval of instance testrecordrelease-templatekeys-3/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-3/member-d-0
    needs the approval of instance testrecordrelease-templatekeys-3/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: eb38f52d-d7a9-4536-a433-c97ef000ecae
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-3/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-3/member-d-0
    deleteAfter: "2027-01-02T19:40:25Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"9373302d-cac6-41f4-b626-e92e9eae98a2","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-3"]}],"cascadeMarker":true,"savedKeysIn":["testrecordrelease-templatekeys-3"]}'
  creationTimestamp: "2027-01-02T19:39:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: retired
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1609"
  uid: 9373302d-cac6-41f4-b626-e92e9eae98a2
spec:
  templateRef:
    name: retired
status:
  applied: true
  appliedObjects:
  - Secret/testrecordrelease-templatekeys-3/retired-0
  brake:
    recent:
    - count: 1
      expires: "2027-01-02T19:50:00Z"
      total: 2
  conditions:
  - lastTransitionTime: "2027-01-02T19:39:31Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-3
  message: applied 1 object
  messageRoutine: true
  objects: 1
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: ed0f7779-a3aa-4341-a939-edc9e2865b81
  phase: Ready
  random:
  - kept:
    - key
    kind: Secret
    name: retired-0
    namespace: testrecordrelease-templatekeys-3
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/random: 522187d6cbe87ea591fae6f4e7e6aba204951c40301069bbaa937c8c92fb41a6
    zaentrum.io/applied: b97ffd663039201d6c28c33b1fc7821eb9378fdc10e3dfa522ef8e181ce173fe
  creationTimestamp: "2027-01-02T19:39:11Z"
  generation: 2
  labels:
    templates.zaentrum.io/owner: 94c41bb4-e7d9-4970-a276-f63ec3550af2
  name: diverged
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1505"
  uid: 52212401-fd5b-4904-bc25-1aae3959e2e8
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
        checksum/config: 00cd035ec1f39d9ef3bb8b33a1d76c6e4c7f5cff182cc3cbe9ba2e0095378d5a
        checksum/users: 484b32e0c905c3e967fd0380ff264eb16db41001f45102c4a2bd8cfa66f27f63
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
  - lastTransitionTime: "2027-01-02T19:39:12Z"
    lastUpdateTime: "2027-01-02T19:39:12Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T19:39:12Z"
    lastUpdateTime: "2027-01-02T19:39:20Z"
    message: ReplicaSet "diverged-687b48d4bc" has successfully progressed.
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
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/random: 749da03b4a914d13f783678daadef97b987312dcf651f3fb40388fab23a1883d
    zaentrum.io/applied: 167e6c87d2280e895a8ef9d8e27587b5d249235bab74c3864ae610a424f82993
  creationTimestamp: "2027-01-02T19:39:09Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 1db609a0-19c2-4dc4-9870-2b310b1d2362
  name: equal
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1427"
  uid: 2316b628-5c94-4e6b-90a9-1aceb708424e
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
        checksum/config: 3211ab27b3da5fe2ccb73c462e0e647207458e2480f78608efd4dcf84c4ab943
        checksum/users: 43ce9fcfc6e55194b2d243e74cd52fd112d023f907bafeff9fb839306ac41327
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
  - lastTransitionTime: "2027-01-02T19:39:10Z"
    lastUpdateTime: "2027-01-02T19:39:10Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T19:39:09Z"
    lastUpdateTime: "2027-01-02T19:39:10Z"
    message: ReplicaSet "equal-765d446644" has successfully progressed.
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
  key: cEZKUXZBdXRqN0k2OG5qSTF3WVAzVHhEWFVoYnlucDE=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/braked-0
    zaentrum.io/applied: 97098404c2db11826abb7e2af8bfdef369774ac192a72aa6f95aa6d528bb0caa
  creationTimestamp: "2027-01-02T19:39:26Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: d77d0599-b72b-47ba-9987-7d61456d2677
  name: braked-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1570"
  uid: efbece79-7a2e-4484-a530-59afaeb7ee5f
type: Opaque
---
apiVersion: v1
data:
  key: WFRHSjZWSlhpdmxGbHFEYWQ1VHJ2Q1g2d2F6QnRlaXo=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/braked-1
    zaentrum.io/applied: f1186bd78102bcc10841c8a30271f6cab17e0e12ddebc0fd7ca33b4e1cb1b740
  creationTimestamp: "2027-01-02T19:39:26Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: d77d0599-b72b-47ba-9987-7d61456d2677
  name: braked-1
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1571"
  uid: 533e188f-c883-4786-935a-acb8df60bcbc
type: Opaque
---
apiVersion: v1
data:
  key: U2F4cU5NZElkZUdOaXhFczBRbXlVdFNHbEhBc1BWRUk=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/braked-2
    zaentrum.io/applied: c7f049f5ea2e283c8e9509bdf77ccf627c9050ab11a787a0f0655299879ff143
  creationTimestamp: "2027-01-02T19:39:26Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: d77d0599-b72b-47ba-9987-7d61456d2677
  name: braked-2
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1572"
  uid: 937b0b70-732f-48eb-b7a3-e804a54b08fa
type: Opaque
---
apiVersion: v1
data:
  password: SVNJVTNZVEVBWjVDTzZSUUJENVNISEdUWk1hYmNkZWY=
  url: cmVkaXM6Ly86SVNJVTNZVEVBWjVDTzZSUUJENVNISEdUWk1hYmNkZWZAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/keys: password url
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-client
    zaentrum.io/applied: e7c40e26c72268d146036d52750136d89fe504d44852e75670d3b09fc4023769
  creationTimestamp: "2027-01-02T19:39:11Z"
  labels:
    templates.zaentrum.io/owner: 94c41bb4-e7d9-4970-a276-f63ec3550af2
  name: diverged-client
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1478"
  uid: 58414fa2-53bf-490b-be5a-df524d520dc5
type: Opaque
---
apiVersion: v1
data:
  id: ZTYwOWEyZTgtNzhkNi00ZGJiLWE3YWEtMTMyMTlkMWQ1NzNi
  password: SlJiMTZrVDJNYjNISVdwRGxRNkE2NDF1Yk41RE51TVA=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/keys: id password
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-server
    zaentrum.io/applied: d975abb5929c487aebdb5a1f2d00954944e6f068879b25a3f7814a3f52802abf
  creationTimestamp: "2027-01-02T19:39:11Z"
  labels:
    templates.zaentrum.io/owner: 94c41bb4-e7d9-4970-a276-f63ec3550af2
  name: diverged-server
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1433"
  uid: 7c6653b3-5d25-479e-8d57-63df4fbd8daa
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCRZQTRyL1JSMVVNVnY4cHVYL3lFam9ldVpjTlFreUlubC51eFVGUFcwNmxJUmEvWEt0WHYxQwpib2I6JDJhJDEwJHR0Z09tREwwMFl2NnVMM3NYLnU4WE9nbTJmTXgyTVBEOElqZVRvSkZQZEd4MC9ZcXcvbUpl
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/diverged
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/diverged-users
    zaentrum.io/applied: dd875018763af9863613a5b31b2d5410fa5dd90889affb8c3f3d1ef2a48c7dd5
  creationTimestamp: "2027-01-02T19:39:11Z"
  labels:
    templates.zaentrum.io/owner: 94c41bb4-e7d9-4970-a276-f63ec3550af2
  name: diverged-users
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1435"
  uid: b60f3c58-fd21-4ebd-8d4d-2a20790d9024
type: Opaque
---
apiVersion: v1
data:
  password: YVd3MzA3a2VFZWhsT3ZXNmJydFBmUWw5VU9VWENYY1U=
  url: cmVkaXM6Ly86YVd3MzA3a2VFZWhsT3ZXNmJydFBmUWw5VU9VWENYY1VAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/keys: password url
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-client
    zaentrum.io/applied: e03b51d4a4037b5e60543651aa08aa1a989e66e46f8fb2f4b2ad1213fc66278e
  creationTimestamp: "2027-01-02T19:39:09Z"
  labels:
    templates.zaentrum.io/owner: 1db609a0-19c2-4dc4-9870-2b310b1d2362
  name: equal-client
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1407"
  uid: bdaeb402-8156-4a9d-8cf5-05158e3ae1f1
type: Opaque
---
apiVersion: v1
data:
  id: YjFlZmVlOTYtNjM2Yi00NmVlLWI3MDUtZGE5MzgwMTgxZDk0
  password: YVd3MzA3a2VFZWhsT3ZXNmJydFBmUWw5VU9VWENYY1U=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/keys: id password
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-server
    zaentrum.io/applied: 58d3f8d47f15e20884a6f1fdc164df03d5f3bf1b36c17331cc8f21cd0bb90d34
  creationTimestamp: "2027-01-02T19:39:09Z"
  labels:
    templates.zaentrum.io/owner: 1db609a0-19c2-4dc4-9870-2b310b1d2362
  name: equal-server
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1406"
  uid: 00f4955a-8fe8-4151-9a44-d59531c0de5a
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCRsRUVJUEJlVWxRT0NQWXBpMGtNWVplaVlqd2RwRkc0V05JN05aTFk3N2hyTUFRbHRSLkd2Rwpib2I6JDJhJDEwJHU1aWI2TDlNMTJvaVpkSWkzaTJ1emVrNy9TdC5STlFLUEgzTHJZNXhFTlBsRzdQRHZFU0VT
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/equal
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/equal-users
    zaentrum.io/applied: 8882ea17000b3cedeeb093c86d897b80f25a2d235f659addd0b2400ea710d724
  creationTimestamp: "2027-01-02T19:39:09Z"
  labels:
    templates.zaentrum.io/owner: 1db609a0-19c2-4dc4-9870-2b310b1d2362
  name: equal-users
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1408"
  uid: 43b42e26-642f-45e7-ab7f-1ad4475ce514
type: Opaque
---
apiVersion: v1
data:
  key: V25oRDU2M1FlbTE2TUc5Q0JTRmE2cDZGb1RDSWlENWM=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/member-a
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/member-a-0
    zaentrum.io/applied: b2202bd6272dfff2762b949c03738e370ce731d8c9af2a23bc38303c6b8cd8c1
  creationTimestamp: "2027-01-02T19:39:21Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: a5a48875-3765-425b-b7cb-862ce7610d0a
  name: member-a-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1525"
  uid: ea43f6e6-e4e3-4485-8e47-7b63dab21c95
type: Opaque
---
apiVersion: v1
data:
  key: WUF5cmtDUXV3S3B1N2VKaEV4c0dQUHFyU0Vrb2dvdVY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/member-b
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/member-b-0
    zaentrum.io/applied: eeaed92d3da9f44a01e68d90909958060eab8c45f7aaf3cf6b0ec1ca038bd495
  creationTimestamp: "2027-01-02T19:39:21Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: 12473718-6beb-4b17-a144-edd83c80ecc1
  name: member-b-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1527"
  uid: c4457e20-1ed2-4dc5-a455-90d124b03525
type: Opaque
---
apiVersion: v1
data:
  key: RW9QUmxKTW9IbzBLa0ZTT3FFSWozdzhacjNQYUdUTmI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/member-c
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/member-c-0
    zaentrum.io/applied: 27dd1d24317eff0889a520194cb41daa8b1d4e998ee3376cf270ac9a5b1100fa
  creationTimestamp: "2027-01-02T19:39:21Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: 2e7edd3e-e46e-42e3-bb4c-b8b18039d08d
  name: member-c-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1531"
  uid: f531c8a9-788e-448f-abdb-81a810f4bbcb
type: Opaque
---
apiVersion: v1
data:
  key: N0g2WGlzRHc5M0EyMlJnZEg3V3o3WDBCNWFEMzIzbVQ=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/member-d
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/member-d-0
    zaentrum.io/applied: e64e2dd7d137c39dbe2b0101364d56acb98b7628bdf6afb9b10e9032c2c3905b
  creationTimestamp: "2027-01-02T19:39:21Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: b7cf892a-70eb-4c0c-8e4b-811a94a39f1c
  name: member-d-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1534"
  uid: 7b0b6ab6-36cb-4285-b009-196a66bbfe5f
type: Opaque
---
apiVersion: v1
data:
  key: VEFTT21ZcEU5THJWMFpjUHluN2tHTkg1WGdKdWc4bUU=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-3/retired
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-3/retired-0
    zaentrum.io/applied: cedec22c2745c155b42ed97ea5633940f74ec12e9419308fee15c6ce4122cc61
  creationTimestamp: "2027-01-02T19:39:31Z"
  labels:
    example.org/template: retired
    templates.zaentrum.io/owner: 9373302d-cac6-41f4-b626-e92e9eae98a2
  name: retired-0
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1592"
  uid: c8440d3f-849e-4663-8016-2312327fc37e
type: Opaque
---
apiVersion: v1
data:
  zae-saved-value: NjVzdjRTUEcxU0VKOW5HbndPNlpsR2oyYzZqcEdYWGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/saved-at: "2027-01-02T19:39:34.624794073Z"
    templates.zaentrum.io/saved-by: testrecordrelease-templatekeys-3/retired
    templates.zaentrum.io/saved-field: key
    templates.zaentrum.io/saved-secret: retired-1
  creationTimestamp: "2027-01-02T19:39:34Z"
  generateName: zae-saved-retired-1-
  labels:
    templates.zaentrum.io/saved-key: 7d3dc28c6dda2395dda7
  name: zae-saved-retired-1-msc76
  namespace: testrecordrelease-templatekeys-3
  resourceVersion: "1603"
  uid: 8ee430b5-27c2-47bb-9120-5bb5c5ebc3ac
type: templates.zaentrum.io/saved-key
