---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-03T14:39:07Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 3
  name: braked
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "849"
  uid: a75157e0-0006-4aa1-87b4-a8264b705331
spec:
  gotemplate: |
    {{- range until 2 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: braked}, annotations: { templates.zaentrum.io/data: "true" } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: {{ $.instance.name }}-{{ . }}, annotations: { templates.zaentrum.io/data: "true" } }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-03T14:38:57Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "759"
  uid: 7c7bc469-b046-4563-9e6e-39d223403914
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
  creationTimestamp: "2027-01-03T14:38:56Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: member
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "800"
  uid: 7727fddc-b512-4c2f-ab18-25995b77140d
spec:
  gotemplate: |
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: member}, annotations: { templates.zaentrum.io/data: "true" } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: {{ $.instance.name }}-{{ . }}, annotations: { templates.zaentrum.io/data: "true" } }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-03T14:39:19Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: mixed
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "885"
  uid: 78ec875d-c273-45a0-bf42-50d7c2ba27cf
spec:
  gotemplate: |
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: mixed}, annotations: { templates.zaentrum.io/data: "true" } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
    {{- range until 5 }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: {{ $.instance.name }}-{{ . }}, annotations: { templates.zaentrum.io/data: "true" } }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-03T14:39:30Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 2
  name: retired
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "910"
  uid: 1875a041-1aa4-4d3d-98c5-73641202a55c
spec:
  gotemplate: |
    {{- range until 1 }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: {{ $.instance.name }}-{{ . }}, labels: {example.org/template: retired}, annotations: {  } }
    stringData: {key: {{ randAlphaNum 32 | quote }} }
    {{- end }}
    {{- range until 0 }}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: {{ $.instance.name }}-{{ . }}, annotations: {  } }
    {{- end }}
  sync: revert
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  creationTimestamp: "2027-01-03T14:37:30Z"
  finalizers:
  - templates.zaentrum.io/in-use
  generation: 1
  name: shared-keys
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "425"
  uid: 9f2cf0da-0ae2-4226-8e87-188839cd865a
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
    templates.zaentrum.io/checkpoint: '{"uid":"60e28683-a853-4bea-848a-6ded16c20a70","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-03T14:39:07Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: braked
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "853"
  uid: 60e28683-a853-4bea-848a-6ded16c20a70
spec:
  templateRef:
    name: braked
status:
  applied: true
  appliedObjects:
  - Secret/testrecordrelease-templatekeys-1/braked-0
  - Secret/testrecordrelease-templatekeys-1/braked-1
  brake:
    baseline: 3
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:18Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/braked-2'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:18Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/braked-2'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-03T14:39:18Z"
    message: 'deleting 1 object needs approval: run zae template approve braked -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/braked-2'
    observedGeneration: 1
    reason: MassDeletion
    status: "True"
    type: PruneHeld
  dataBrake:
    baseline: 3
    baselineByKind:
      Secret: 3
    engaged: true
  heldPrune:
    count: 1
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-1/braked-2
    digest: 78714152858acea27b230a7b601e63105288642b3157a486493dc3f06ee4cc5e
    objects:
    - Secret/testrecordrelease-templatekeys-1/braked-2
  kept:
  - count: 1
    objects:
    - Secret/testrecordrelease-templatekeys-1/braked-2
    reason: DataHeld
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: 'deleting 1 object needs approval: run zae template approve braked -n testrecordrelease-templatekeys-1;
    this deletes the data in Secret/testrecordrelease-templatekeys-1/braked-2'
  objects: 3
  observedGeneration: 1
  observedTemplate:
    generation: 3
    uid: a75157e0-0006-4aa1-87b4-a8264b705331
  phase: Pending
  random:
  - kept:
    - key
    kind: Secret
    name: braked-0
    namespace: testrecordrelease-templatekeys-1
  - kept:
    - key
    kind: Secret
    name: braked-1
    namespace: testrecordrelease-templatekeys-1
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    example.org/reconcile: 6MFOTIS7SHRALTQPKY35XPZ3XQ
    templates.zaentrum.io/checkpoint: '{"uid":"c92f3fec-1a41-4765-9e2c-75f690e23ff6","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-03T14:37:49Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: diverged
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "752"
  uid: c92f3fec-1a41-4765-9e2c-75f690e23ff6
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
  - lastTransitionTime: "2027-01-03T14:38:17Z"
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
  message: 'applied 5 objects; a shared key differs in Secret/testrecordrelease-templatekeys-1/diverged-client;
    to make its copies equal, see: zae template status diverged -n testrecordrelease-templatekeys-1'
  objects: 5
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: 9f2cf0da-0ae2-4226-8e87-188839cd865a
  phase: Ready
  random:
  - differing:
    - key: password
      source: Secret/testrecordrelease-templatekeys-1/diverged-server
    - key: url
      source: Secret/testrecordrelease-templatekeys-1/diverged-server
    group: 1
    kept:
    - password
    - url
    kind: Secret
    name: diverged-client
    namespace: testrecordrelease-templatekeys-1
  - group: 1
    kept:
    - id
    - password
    kind: Secret
    name: diverged-server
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
    example.org/reconcile: ICNXJ24VYGITARBDI66BCFWF4Z
    templates.zaentrum.io/checkpoint: '{"uid":"529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]},{"apiVersion":"apps/v1","kind":"Deployment"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-03T14:37:32Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: equal
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "712"
  uid: 529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7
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
  - lastTransitionTime: "2027-01-03T14:37:48Z"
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
    uid: 9f2cf0da-0ae2-4226-8e87-188839cd865a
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
    templates.zaentrum.io/checkpoint: '{"uid":"9f8da181-350c-4580-bd62-34ff62b72ede","kinds":[{"apiVersion":"templates.zaentrum.io/v1alpha1","kind":"TemplateInstance"}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-03T14:38:57Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: family
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "810"
  uid: 9f8da181-350c-4580-bd62-34ff62b72ede
spec:
  templateRef:
    name: family
status:
  applied: true
  childBrake:
    baseline: 4
    baselineByKind:
      Secret: 4
    engaged: true
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:07Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-b-0, Secret/testrecordrelease-templatekeys-1/member-c-0
      and 1 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:07Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-b-0, Secret/testrecordrelease-templatekeys-1/member-c-0
      and 1 more'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-03T14:39:07Z"
    message: 'deleting 4 objects needs approval: run zae template approve family -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
      Secret/testrecordrelease-templatekeys-1/member-b-0, Secret/testrecordrelease-templatekeys-1/member-c-0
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
      - Secret/testrecordrelease-templatekeys-1/member-a-0
      - Secret/testrecordrelease-templatekeys-1/member-b-0
      - Secret/testrecordrelease-templatekeys-1/member-c-0
      - Secret/testrecordrelease-templatekeys-1/member-d-0
    digest: 919fc344f8614a7ab2d65cb1a17d9ef05828f5b188bff0884008426178a459c7
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-a-0
    - Secret/testrecordrelease-templatekeys-1/member-b-0
    - Secret/testrecordrelease-templatekeys-1/member-c-0
    - Secret/testrecordrelease-templatekeys-1/member-d-0
  kinds:
  - apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
  message: 'deleting 4 objects needs approval: run zae template approve family -n
    testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/member-a-0,
    Secret/testrecordrelease-templatekeys-1/member-b-0, Secret/testrecordrelease-templatekeys-1/member-c-0
    and 1 more'
  objects: 4
  observedGeneration: 1
  observedTemplate:
    generation: 1
    uid: 7c7bc469-b046-4563-9e6e-39d223403914
  phase: Pending
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"68d606d0-d0c6-4790-9d06-0cba3660520b","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-a
    zaentrum.io/applied: bcbda57c5dc4393b30a389bc5a1dea8013c91ab7671e047b9c8863c2170bd57f
  creationTimestamp: "2027-01-03T14:38:57Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 9f8da181-350c-4580-bd62-34ff62b72ede
  name: member-a
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "818"
  uid: 68d606d0-d0c6-4790-9d06-0cba3660520b
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-03T14:38:59Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:07Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
    baselineByKind:
      Secret: 1
  kept:
  - count: 1
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-a-0
    reason: HeldByParent
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-a-0
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 7727fddc-b512-4c2f-ab18-25995b77140d
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-a-0
    deleteAfter: "2027-01-03T14:40:07Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"be4fbc87-511d-4018-8054-37fa51a54083","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-b
    zaentrum.io/applied: d3af3826c72e9b7aa2d1760ec3f274c3bf863bf54c66daa6ae919f0462e279de
  creationTimestamp: "2027-01-03T14:38:58Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 9f8da181-350c-4580-bd62-34ff62b72ede
  name: member-b
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "820"
  uid: be4fbc87-511d-4018-8054-37fa51a54083
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-03T14:38:59Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:06Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
    baselineByKind:
      Secret: 1
  kept:
  - count: 1
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-b-0
    reason: HeldByParent
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-b-0
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 7727fddc-b512-4c2f-ab18-25995b77140d
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-b-0
    deleteAfter: "2027-01-03T14:40:06Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"2ab228c4-1ff9-4761-9698-51e03ad2bd76","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-c
    zaentrum.io/applied: 7ea3451be9e5b1c3f9ee30983c4fc0cca47c9e2c4a43edffa1a96f9b0a719e72
  creationTimestamp: "2027-01-03T14:38:58Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 9f8da181-350c-4580-bd62-34ff62b72ede
  name: member-c
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "825"
  uid: 2ab228c4-1ff9-4761-9698-51e03ad2bd76
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:00Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:06Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
    baselineByKind:
      Secret: 1
  kept:
  - count: 1
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-c-0
    reason: HeldByParent
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-c-0
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 7727fddc-b512-4c2f-ab18-25995b77140d
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-c-0
    deleteAfter: "2027-01-03T14:40:06Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"89951e67-2417-4ec1-9fe4-9554c138e32c","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/family
    templates.zaentrum.io/object: TemplateInstance/testrecordrelease-templatekeys-1/member-d
    zaentrum.io/applied: 59375e0319acf3cc96ad3f4d5c49828afa644559f0f16124337df579e93871ac
  creationTimestamp: "2027-01-03T14:38:58Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  labels:
    templates.zaentrum.io/owner: 9f8da181-350c-4580-bd62-34ff62b72ede
  name: member-d
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "817"
  uid: 89951e67-2417-4ec1-9fe4-9554c138e32c
spec:
  templateRef:
    name: member
status:
  applied: true
  brake:
    baseline: 1
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:00Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:06Z"
    message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0
      needs the approval of instance testrecordrelease-templatekeys-1/family
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: PrunePending
  dataBrake:
    baseline: 1
    baselineByKind:
      Secret: 1
  kept:
  - count: 1
    objects:
    - Secret/testrecordrelease-templatekeys-1/member-d-0
    reason: HeldByParent
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 0 objects; deleting the data in Secret/testrecordrelease-templatekeys-1/member-d-0
    needs the approval of instance testrecordrelease-templatekeys-1/family
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 7727fddc-b512-4c2f-ab18-25995b77140d
  pendingPrune:
    blockedBy: testrecordrelease-templatekeys-1/family
    data:
      count: 1
      objects:
      - Secret/testrecordrelease-templatekeys-1/member-d-0
    deleteAfter: "2027-01-03T14:40:06Z"
  phase: Ready
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"816ff1e8-5ce5-49a5-b955-1239c1109bcb","kinds":[{"apiVersion":"v1","kind":"ConfigMap"},{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true}'
  creationTimestamp: "2027-01-03T14:39:20Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: mixed
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "887"
  uid: 816ff1e8-5ce5-49a5-b955-1239c1109bcb
spec:
  templateRef:
    name: mixed
status:
  applied: true
  appliedObjects:
  - ConfigMap/testrecordrelease-templatekeys-1/mixed-0
  - ConfigMap/testrecordrelease-templatekeys-1/mixed-1
  - ConfigMap/testrecordrelease-templatekeys-1/mixed-2
  - ConfigMap/testrecordrelease-templatekeys-1/mixed-3
  - ConfigMap/testrecordrelease-templatekeys-1/mixed-4
  brake:
    baseline: 7
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:30Z"
    message: 'deleting 2 objects needs approval: run zae template approve mixed -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/mixed-0,
      Secret/testrecordrelease-templatekeys-1/mixed-1'
    observedGeneration: 1
    reason: PruneHeld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T14:39:30Z"
    message: 'deleting 2 objects needs approval: run zae template approve mixed -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/mixed-0,
      Secret/testrecordrelease-templatekeys-1/mixed-1'
    observedGeneration: 1
    reason: PruneHeld
    status: "True"
    type: Stalled
  - lastTransitionTime: "2027-01-03T14:39:30Z"
    message: 'deleting 2 objects needs approval: run zae template approve mixed -n
      testrecordrelease-templatekeys-1; this deletes the data in Secret/testrecordrelease-templatekeys-1/mixed-0,
      Secret/testrecordrelease-templatekeys-1/mixed-1'
    observedGeneration: 1
    reason: MassDeletion
    status: "True"
    type: PruneHeld
  dataBrake:
    baseline: 7
    baselineByKind:
      ConfigMap: 5
      Secret: 2
    engaged: true
  heldPrune:
    count: 2
    data:
      count: 2
      objects:
      - Secret/testrecordrelease-templatekeys-1/mixed-0
      - Secret/testrecordrelease-templatekeys-1/mixed-1
    digest: ffbfea0088603c046f2187aba71ccb91e25d4e3b3b05dc11698684981501c827
    objects:
    - Secret/testrecordrelease-templatekeys-1/mixed-0
    - Secret/testrecordrelease-templatekeys-1/mixed-1
  kept:
  - count: 2
    objects:
    - Secret/testrecordrelease-templatekeys-1/mixed-0
    - Secret/testrecordrelease-templatekeys-1/mixed-1
    reason: DataHeld
  kinds:
  - apiVersion: v1
    kind: ConfigMap
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: 'deleting 2 objects needs approval: run zae template approve mixed -n testrecordrelease-templatekeys-1;
    this deletes the data in Secret/testrecordrelease-templatekeys-1/mixed-0, Secret/testrecordrelease-templatekeys-1/mixed-1'
  objects: 7
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 78ec875d-c273-45a0-bf42-50d7c2ba27cf
  phase: Pending
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/checkpoint: '{"uid":"73a149d5-926b-4b24-90d7-db44ca026bcf","kinds":[{"apiVersion":"v1","kind":"Secret","namespaces":["testrecordrelease-templatekeys-1"]}],"cascadeMarker":true,"savedKeysIn":["testrecordrelease-templatekeys-1"]}'
  creationTimestamp: "2027-01-03T14:39:30Z"
  finalizers:
  - templates.zaentrum.io/teardown
  generation: 1
  name: retired
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "921"
  uid: 73a149d5-926b-4b24-90d7-db44ca026bcf
spec:
  templateRef:
    name: retired
status:
  applied: true
  appliedObjects:
  - Secret/testrecordrelease-templatekeys-1/retired-0
  brake:
    recent:
    - count: 1
      expires: "2027-01-03T14:50:00Z"
      total: 2
  conditions:
  - lastTransitionTime: "2027-01-03T14:39:32Z"
    message: applied 1 object
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Ready
  kinds:
  - apiVersion: v1
    kind: Secret
    namespaces:
    - testrecordrelease-templatekeys-1
  message: applied 1 object
  messageRoutine: true
  objects: 1
  observedGeneration: 1
  observedTemplate:
    generation: 2
    uid: 1875a041-1aa4-4d3d-98c5-73641202a55c
  phase: Ready
  random:
  - kept:
    - key
    kind: Secret
    name: retired-0
    namespace: testrecordrelease-templatekeys-1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "2"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/object: Deployment/testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/random: 69ffa3e2dd5f81d0aa4b0bd19bed5d075b5ee6a9b272645d51b2bc5d057f9138
    zaentrum.io/applied: 43836ce89a32fd8efa1708ad5b3516595573ace42f302607044d928699bf2611
  creationTimestamp: "2027-01-03T14:38:17Z"
  generation: 2
  labels:
    templates.zaentrum.io/owner: c92f3fec-1a41-4765-9e2c-75f690e23ff6
  name: diverged
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "749"
  uid: 0ee04bc5-5a17-4501-bc65-0297ba11f463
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
        checksum/config: 6d13d9bf93698a10f5643cafe87f6a1d8168c9f0e7fdd2dcbbb722b7b118db31
        checksum/users: 12833d2b102c5c5fa3b3dd2d423e06ffa3876d165f28ac230c4ff8362ad71ec2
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
  - lastTransitionTime: "2027-01-03T14:38:24Z"
    lastUpdateTime: "2027-01-03T14:38:24Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T14:38:19Z"
    lastUpdateTime: "2027-01-03T14:38:54Z"
    message: ReplicaSet "diverged-5f5b7887" has successfully progressed.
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
    templates.zaentrum.io/random: 1632b4cb67c893e865d5cc15f8502ffa46ba46b3824bb2acd31ca928c9b32a27
    zaentrum.io/applied: 7d05aa851bc1fb0b9bd7b4639ac200fdbcc957cd2feabfc5ee764d6c3041df28
  creationTimestamp: "2027-01-03T14:37:48Z"
  generation: 1
  labels:
    templates.zaentrum.io/owner: 529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7
  name: equal
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "504"
  uid: 1d18c0a8-837b-4c56-a3a7-6b121e87c148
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
        checksum/config: 99a9a90455906dce19ca5efffa4faba5bf4d0db7d11405e40188a6cefb777292
        checksum/users: fe1331118e355828461701445a5f6b79b3df913daf15f53dd43cf43e3401e71f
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
  - lastTransitionTime: "2027-01-03T14:37:57Z"
    lastUpdateTime: "2027-01-03T14:37:57Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T14:37:49Z"
    lastUpdateTime: "2027-01-03T14:37:57Z"
    message: ReplicaSet "equal-7f85495b4d" has successfully progressed.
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
  key: RXFTOHRyeExTbU5hUk9tTzh1TklBQ2RXeEwzT3dDWGs=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/braked-0
    zaentrum.io/applied: 4b9fe95daccd33b5c236994a8a053e430faa01197f5cfffbe44140c0f0132bf8
  creationTimestamp: "2027-01-03T14:39:11Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: 60e28683-a853-4bea-848a-6ded16c20a70
  name: braked-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "831"
  uid: bd31838d-d905-4d92-bc53-3f350f9f54b6
type: Opaque
---
apiVersion: v1
data:
  key: ZHMwTVNpSFFEM3hOME9yb2RUY1NUSWk2ZzZHa09FQkc=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/braked-1
    zaentrum.io/applied: 400aace5f7c0eb739020508fe9da4c90a1832fc2291d90929db0b21bb05341ad
  creationTimestamp: "2027-01-03T14:39:11Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: 60e28683-a853-4bea-848a-6ded16c20a70
  name: braked-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "832"
  uid: 71f1ca01-21fe-4102-ad4e-aa0b2ce5fa6b
type: Opaque
---
apiVersion: v1
data:
  key: RTJnVU93TWdkY3lMSnZzSEhLSTFkcnRUSTFCS2dJM1A=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/braked
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/braked-2
    zaentrum.io/applied: ac46a4f0641224b3341f7e0152ddd1966dd2f7b80d42c1deacff14e1f1298126
  creationTimestamp: "2027-01-03T14:39:11Z"
  labels:
    example.org/template: braked
    templates.zaentrum.io/owner: 60e28683-a853-4bea-848a-6ded16c20a70
  name: braked-2
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "834"
  uid: 7d9956e8-1788-43bb-873e-ed28fcf0296b
type: Opaque
---
apiVersion: v1
data:
  password: SUJQTEtERktFT0NUWU9YS1BTR1E2RTNUN1VhYmNkZWY=
  url: cmVkaXM6Ly86SUJQTEtERktFT0NUWU9YS1BTR1E2RTNUN1VhYmNkZWZAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/keys: password url
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-client
    zaentrum.io/applied: 24df3f91769c5f65ed7bc089c36af070f973e38a649d01cd879fdf9f0813cdb7
  creationTimestamp: "2027-01-03T14:38:07Z"
  labels:
    templates.zaentrum.io/owner: c92f3fec-1a41-4765-9e2c-75f690e23ff6
  name: diverged-client
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "718"
  uid: 75c1ee2c-1a3f-4564-89c3-0d9fa97d2dc1
type: Opaque
---
apiVersion: v1
data:
  id: ZjRhMjZiOTctMzYyZS00NzVkLTk4ZDYtNzE5YmI4ZTY2OWY4
  password: NkJlY3pSUDFDclBPU2xieWhJVjRONWxFbkI5VFpuWUY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/keys: id password
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-server
    zaentrum.io/applied: 294fe61e5fa3845af8cd946f2a116a89ffb3ca0a573a080b7e72372d1717e1bc
  creationTimestamp: "2027-01-03T14:38:04Z"
  labels:
    templates.zaentrum.io/owner: c92f3fec-1a41-4765-9e2c-75f690e23ff6
  name: diverged-server
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "564"
  uid: 6cbfa4c1-be19-400c-bd5e-2a0e4e67a250
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCQ3emtILnRjQy9Kd1BWOW5YZjlKcmN1NDdhNXdHLnJXWThSMXdOSnJOaTlwNTBEaC8xY3lKdQpib2I6JDJhJDEwJEtlUVVicE1QV05qU1I5S1JGeHZiZU81Nnp4ei9hdG4uTTlrVlZYaHBoUU82TVBYQkdPc08u
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/diverged
    templates.zaentrum.io/keys: ""
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/diverged-users
    zaentrum.io/applied: db477a9d3197b2b703dcb7cf50f0fcd9ae4ccc2e58abb494fb6c7ee2beea6573
  creationTimestamp: "2027-01-03T14:38:10Z"
  labels:
    templates.zaentrum.io/owner: c92f3fec-1a41-4765-9e2c-75f690e23ff6
  name: diverged-users
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "584"
  uid: 5e178c76-c637-4a7e-be79-08dffb55b5b7
type: Opaque
---
apiVersion: v1
data:
  password: aGh6Q2tJa1UyTVlINEJnd2llMFVxSlY0VkpBNzNQRkk=
  url: cmVkaXM6Ly86aGh6Q2tJa1UyTVlINEJnd2llMFVxSlY0VkpBNzNQRklAZGI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/keys: password url
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-client
    zaentrum.io/applied: 3439f8a2c5dc42375bafef5a3d4f29ea2e18b896acbfc945399faf729bd85035
  creationTimestamp: "2027-01-03T14:37:48Z"
  labels:
    templates.zaentrum.io/owner: 529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7
  name: equal-client
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "466"
  uid: 8020e497-e0c1-40b1-bde6-c00af940e7ab
type: Opaque
---
apiVersion: v1
data:
  id: YjkwMGJiNTYtNzQwNS00MmY1LWFlMmItM2RhNzI0N2NlZWE5
  password: aGh6Q2tJa1UyTVlINEJnd2llMFVxSlY0VkpBNzNQRkk=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/keys: id password
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-server
    zaentrum.io/applied: 8fd159348c539336c14f727388471e945124c3f1c35336b8ea2c07e6c8f91bfd
  creationTimestamp: "2027-01-03T14:37:47Z"
  labels:
    templates.zaentrum.io/owner: 529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7
  name: equal-server
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "465"
  uid: 7c02e96b-3100-4078-a9fd-8ce0562472ce
type: Opaque
---
apiVersion: v1
data:
  auth: YWRhOiQyYSQxMCQ0MUY3R1JXMEd5TlJFb3pzZExKcWwuT1dQa3hycmVwNVNMUmJiamhuZjJnNXExY2kuSGpjbQpib2I6JDJhJDEwJHRONHRHS01ia3hBc29YUnZ5aEpVRnVYMkxSVjV0RmNhdUcwMGNiLi9ac1lTUmRHYlFEUHlt
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/equal
    templates.zaentrum.io/keys: ""
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/equal-users
    zaentrum.io/applied: 7a26fb69ec2baf082bbee8501406b349c3963da2a32e04fafcfad28b1ee4ef7f
  creationTimestamp: "2027-01-03T14:37:48Z"
  labels:
    templates.zaentrum.io/owner: 529d6a0f-0fac-4ba4-8a47-c1d9a264e9a7
  name: equal-users
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "467"
  uid: 58d55748-7457-4095-ab2b-8654ab67cfc6
type: Opaque
---
apiVersion: v1
data:
  key: WnZKWjZ4ZTJRaTZ4clhqUnVRUEFpaUp6WGU2eEpQTEw=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-a
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-a-0
    zaentrum.io/applied: 138d89729971c9a33176ba62e30e5489294ebb065b66f2dc99a10c4a95f34592
  creationTimestamp: "2027-01-03T14:38:58Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: 68d606d0-d0c6-4790-9d06-0cba3660520b
  name: member-a-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "773"
  uid: 12c2a790-5962-43aa-9f44-6f5429d31cee
type: Opaque
---
apiVersion: v1
data:
  key: aERxNTdqS1hPSzRQbE9RNFkyQThUTGtsUlA3ajN4Vkg=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-b
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-b-0
    zaentrum.io/applied: 02e262007dc0451df10141911c4bfc52bd6182a81f55cb4bec622c48a41e6cd0
  creationTimestamp: "2027-01-03T14:38:59Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: be4fbc87-511d-4018-8054-37fa51a54083
  name: member-b-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "780"
  uid: 6f743a17-d8ed-4dd9-879c-a62c6ad66f71
type: Opaque
---
apiVersion: v1
data:
  key: cVVyVnlibG9haXg4YTZHa3ozU3NnSU5UQ3VISXZKczI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-c
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-c-0
    zaentrum.io/applied: d5936a0bd59f3e5ad91be3e58c024d8b2fa425c0fa8d7288b445deb722a76556
  creationTimestamp: "2027-01-03T14:38:59Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: 2ab228c4-1ff9-4761-9698-51e03ad2bd76
  name: member-c-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "784"
  uid: ef043d6c-1398-437f-82e8-0c02e035c2e2
type: Opaque
---
apiVersion: v1
data:
  key: TjlSbnFHeER1alJQRDRtNkF6U1hieXl3cHlzdE9ISlY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/member-d
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/member-d-0
    zaentrum.io/applied: 9e8976449e8cfcd313731663c0f5561dc4944d2d242233e62d359c5febe17afd
  creationTimestamp: "2027-01-03T14:39:00Z"
  labels:
    example.org/template: member
    templates.zaentrum.io/owner: 89951e67-2417-4ec1-9fe4-9554c138e32c
  name: member-d-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "787"
  uid: 67c0bb75-51ec-4785-8899-e76dbeb15140
type: Opaque
---
apiVersion: v1
data:
  key: WVZuUnM4UUJyZDBwcDRSRTJJdjNodFZ6dTh2Z2p5VHI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/mixed
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/mixed-0
    zaentrum.io/applied: 3acbcb1bc7816d370dcf1ab7bf6803b101ca3e18882c18f358f311541d0d51e2
  creationTimestamp: "2027-01-03T14:39:21Z"
  labels:
    example.org/template: mixed
    templates.zaentrum.io/owner: 816ff1e8-5ce5-49a5-b955-1239c1109bcb
  name: mixed-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "863"
  uid: 17fb58ee-526e-4d5a-8fdb-d19aee21911e
type: Opaque
---
apiVersion: v1
data:
  key: aTc4RmVRZWQ4TTRkMEFtbFpsUEF2eWo0b2d2cFUxSGo=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/data: "true"
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/mixed
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/mixed-1
    zaentrum.io/applied: bf53de57b8158211f50848429573e455f5a8859186e7ee34dba022c72b9ffdf5
  creationTimestamp: "2027-01-03T14:39:22Z"
  labels:
    example.org/template: mixed
    templates.zaentrum.io/owner: 816ff1e8-5ce5-49a5-b955-1239c1109bcb
  name: mixed-1
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "865"
  uid: 8b08686b-cb40-4b16-badc-d7ad5a312554
type: Opaque
---
apiVersion: v1
data:
  key: aEVLcnMyR3JlRGE1bW9ic1V4Rml5Mll0ajgzRndadHY=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/instance: testrecordrelease-templatekeys-1/retired
    templates.zaentrum.io/keys: key
    templates.zaentrum.io/object: Secret/testrecordrelease-templatekeys-1/retired-0
    zaentrum.io/applied: b3158ec70dc17f2f8e628879198c3d87a160b1389a0fb5f9c09597ba43062bb3
  creationTimestamp: "2027-01-03T14:39:31Z"
  labels:
    example.org/template: retired
    templates.zaentrum.io/owner: 73a149d5-926b-4b24-90d7-db44ca026bcf
  name: retired-0
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "895"
  uid: c9ba78ae-4cd2-4506-8131-2326041938e5
type: Opaque
---
apiVersion: v1
data:
  zae-saved-value: c3ZRTGV5MFVpNFVpTVl0UjN1dmdYZWNpMGUwVHhoTXI=
kind: Secret
metadata:
  annotations:
    templates.zaentrum.io/saved-at: "2027-01-03T14:39:40.547531359Z"
    templates.zaentrum.io/saved-by: testrecordrelease-templatekeys-1/retired
    templates.zaentrum.io/saved-field: key
    templates.zaentrum.io/saved-secret: retired-1
  creationTimestamp: "2027-01-03T14:39:40Z"
  generateName: zae-saved-retired-1-
  labels:
    templates.zaentrum.io/saved-key: a2ff93277fd733fe3027
  name: zae-saved-retired-1-z682b
  namespace: testrecordrelease-templatekeys-1
  resourceVersion: "915"
  uid: b93170ab-82d3-4008-bcc9-980823134e34
type: templates.zaentrum.io/saved-key
