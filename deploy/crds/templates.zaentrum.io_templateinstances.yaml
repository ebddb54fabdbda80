---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: templateinstances.templates.zaentrum.io
spec:
  group: templates.zaentrum.io
  names:
    kind: TemplateInstance
    listKind: TemplateInstanceList
    plural: templateinstances
    shortNames:
    - zti
    singular: templateinstance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.templateRef.name
      name: Template
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.objects
      name: Objects
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: TemplateInstance renders a Template with a set of parameters
          and manages the resulting objects.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: TemplateInstanceSpec selects a Template and sets its parameters.
            properties:
              isolateFailures:
                description: IsolateFailures applies the other objects if some conflict
                  or are refused. By default, only access is revoked.
                type: boolean
              parameters:
                description: Parameters set parameters that the Template declares.
                items:
                  description: Parameter sets a parameter with exactly one of value
                    and valueFrom.
                  properties:
                    defaultValue:
                      description: |-
                        DefaultValue is used if the object or field in valueFrom does not exist. It is not used if the read fails for
                        another reason.
                      x-kubernetes-preserve-unknown-fields: true
                    name:
                      maxLength: 253
                      minLength: 1
                      type: string
                    value:
                      description: Value is a literal of any JSON type.
                      x-kubernetes-preserve-unknown-fields: true
                    valueFrom:
                      description: ValueFrom reads the value from the cluster.
                      maxProperties: 1
                      minProperties: 1
                      properties:
                        configMapKeyRef:
                          description: KeyRef selects a key of a Secret or ConfigMap.
                          properties:
                            key:
                              minLength: 1
                              type: string
                            name:
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace defaults to the namespace of
                                the instance.
                              type: string
                          required:
                          - key
                          - name
                          type: object
                        objectFieldRef:
                          description: ObjectFieldRef selects a field of an object
                            or of a list of objects.
                          properties:
                            apiVersion:
                              type: string
                            fieldSelector:
                              description: FieldSelector limits a list to the objects
                                with matching fields, in kubectl's syntax, such as
                                status.phase=Active.
                              type: string
                            jsonPath:
                              description: JSONPath selects the field, in kubectl's
                                syntax. A path with a wildcard, slice or filter yields
                                a list.
                              minLength: 1
                              type: string
                            kind:
                              type: string
                            labelSelector:
                              description: LabelSelector limits a list to the objects
                                with matching labels.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            name:
                              description: Name selects one object. Without it, the
                                objects are listed under .items, sorted by namespace
                                and name.
                              type: string
                            namespace:
                              description: Namespace defaults to the namespace of
                                the instance if name is set, and to all namespaces
                                otherwise.
                              type: string
                            namespaceSelector:
                              description: NamespaceSelector limits a list to the
                                matching namespaces. The instance fails if none matches.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                          - apiVersion
                          - jsonPath
                          - kind
                          type: object
                        secretKeyRef:
                          description: KeyRef selects a key of a Secret or ConfigMap.
                          properties:
                            key:
                              minLength: 1
                              type: string
                            name:
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace defaults to the namespace of
                                the instance.
                              type: string
                          required:
                          - key
                          - name
                          type: object
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              suspend:
                description: Suspend computes status.plan without changing any object.
                type: boolean
              templateRef:
                description: TemplateRef references a Template.
                properties:
                  name:
                    minLength: 1
                    type: string
                  namespace:
                    description: Namespace defaults to the namespace of the instance.
                    type: string
                required:
                - name
                type: object
            required:
            - templateRef
            type: object
          status:
            default:
              observedGeneration: 0
            description: Status has a default so that kstatus does not report a new
              resource as current before its first reconcile.
            properties:
              accessRemains:
                description: AccessRemains is true if a failure, the brake or a waiting
                  Namespace may be keeping access that is no longer rendered.
                type: boolean
              applied:
                description: Applied is true once an apply has succeeded.
                type: boolean
              appliedObjects:
                description: AppliedObjects names the first objects of the last apply,
                  apart from child instances, as in ObjectFailure.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              appliedObjectsOmitted:
                description: AppliedObjectsOmitted counts the rest.
                type: integer
              brake:
                description: Brake is the state of the mass-deletion brake.
                properties:
                  baseline:
                    description: Baseline is the number of objects that the instance
                      had when the outstanding deletions began.
                    type: integer
                  baselineByKind:
                    additionalProperties:
                      type: integer
                    description: |-
                      BaselineByKind is the baseline of a brake for data, by Kind.group. A parent also keeps it while no deletions are
                      outstanding.
                    type: object
                  deferred:
                    description: Deferred is the number of outstanding deletions that
                      were already added to Recent, and do not count again.
                    type: integer
                  engaged:
                    description: Engaged is true from the time that deletions are
                      held until they are approved or no longer need approval.
                    type: boolean
                  recent:
                    description: Recent counts past deletions, oldest first.
                    items:
                      description: RecentDeletions counts the objects that were pruned
                        at about the same time.
                      properties:
                        count:
                          description: Count is the number of deleted objects.
                          type: integer
                        expires:
                          description: Expires is the time after which the deletions
                            no longer count, unless the brake is engaged.
                          format: date-time
                          type: string
                        total:
                          description: Total is the number of objects that the instance
                            had before.
                          type: integer
                      required:
                      - count
                      - expires
                      - total
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              chartDigest:
                description: ChartDigest identifies the Helm chart archive that was
                  last applied. The trust policy does not refuse it.
                type: string
              childBrake:
                description: ChildBrake is the state of the brake that counts the
                  data of all child instances together.
                properties:
                  baseline:
                    description: Baseline is the number of objects that the instance
                      had when the outstanding deletions began.
                    type: integer
                  baselineByKind:
                    additionalProperties:
                      type: integer
                    description: |-
                      BaselineByKind is the baseline of a brake for data, by Kind.group. A parent also keeps it while no deletions are
                      outstanding.
                    type: object
                  deferred:
                    description: Deferred is the number of outstanding deletions that
                      were already added to Recent, and do not count again.
                    type: integer
                  engaged:
                    description: Engaged is true from the time that deletions are
                      held until they are approved or no longer need approval.
                    type: boolean
                  recent:
                    description: Recent counts past deletions, oldest first.
                    items:
                      description: RecentDeletions counts the objects that were pruned
                        at about the same time.
                      properties:
                        count:
                          description: Count is the number of deleted objects.
                          type: integer
                        expires:
                          description: Expires is the time after which the deletions
                            no longer count, unless the brake is engaged.
                          format: date-time
                          type: string
                        total:
                          description: Total is the number of objects that the instance
                            had before.
                          type: integer
                      required:
                      - count
                      - expires
                      - total
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              conditions:
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              dataBrake:
                description: DataBrake is the state of the brake that counts only
                  the instance's own data.
                properties:
                  baseline:
                    description: Baseline is the number of objects that the instance
                      had when the outstanding deletions began.
                    type: integer
                  baselineByKind:
                    additionalProperties:
                      type: integer
                    description: |-
                      BaselineByKind is the baseline of a brake for data, by Kind.group. A parent also keeps it while no deletions are
                      outstanding.
                    type: object
                  deferred:
                    description: Deferred is the number of outstanding deletions that
                      were already added to Recent, and do not count again.
                    type: integer
                  engaged:
                    description: Engaged is true from the time that deletions are
                      held until they are approved or no longer need approval.
                    type: boolean
                  recent:
                    description: Recent counts past deletions, oldest first.
                    items:
                      description: RecentDeletions counts the objects that were pruned
                        at about the same time.
                      properties:
                        count:
                          description: Count is the number of deleted objects.
                          type: integer
                        expires:
                          description: Expires is the time after which the deletions
                            no longer count, unless the brake is engaged.
                          format: date-time
                          type: string
                        total:
                          description: Total is the number of objects that the instance
                            had before.
                          type: integer
                      required:
                      - count
                      - expires
                      - total
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              failedObjects:
                description: FailedObjects is the number of objects that conflict
                  or are refused.
                type: integer
              failures:
                description: Failures describes the first of those objects.
                items:
                  description: ObjectFailure describes an object that could not be
                    applied.
                  properties:
                    adoptable:
                      description: Adoptable is true if no instance manages a conflicting
                        object.
                      type: boolean
                    message:
                      type: string
                    object:
                      description: Object is Kind/namespace/name, or Kind/name for
                        a cluster-scoped object.
                      type: string
                    owner:
                      description: Owner is the namespace/name of the instance that
                        manages a conflicting object, if there is one.
                      type: string
                    reason:
                      description: Reason is OwnershipConflict, MissingPermission
                        or ApplyFailed.
                      type: string
                  required:
                  - message
                  - object
                  - reason
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              heldPrune:
                description: HeldPrune describes a mass deletion that needs approval.
                properties:
                  count:
                    description: Count is the number of objects in the set.
                    type: integer
                  data:
                    description: Data is the data that the set deletes, including
                      that of child instances.
                    properties:
                      count:
                        description: Count is the number of objects.
                        type: integer
                      objects:
                        description: Objects names the first objects.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - count
                    type: object
                  digest:
                    description: Digest identifies the set. An approval applies to
                      one digest.
                    type: string
                  nested:
                    description: Nested is the number of objects beneath the child
                      instances in the set.
                    type: integer
                  objects:
                    description: Objects names the first objects of the set.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - count
                - digest
                type: object
              kept:
                description: Kept lists the objects that are no longer rendered, but
                  stay for now.
                items:
                  description: KeptObjects are objects that are no longer rendered,
                    and stay for one reason.
                  properties:
                    count:
                      description: Count is the number of objects.
                      type: integer
                    objects:
                      description: Objects names the first objects.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    reason:
                      description: Reason names a row of the deletion table in the
                        controller reference.
                      type: string
                  required:
                  - count
                  - reason
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              kinds:
                description: Kinds are the kinds to search for managed objects when
                  pruning or when the instance is deleted.
                items:
                  description: RenderedKind is a kind of object that an instance may
                    manage.
                  properties:
                    apiVersion:
                      type: string
                    kind:
                      type: string
                    namespaces:
                      description: Namespaces is set for Secrets, which are never
                        listed cluster-wide.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    partial:
                      description: Partial is true if the instance owns only fields
                        of these objects.
                      type: boolean
                  required:
                  - apiVersion
                  - kind
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message is a one-line summary.
                type: string
              messageRoutine:
                description: MessageRoutine is true if the message only repeats the
                  phase and the number of objects.
                type: boolean
              needsDeletion:
                description: |-
                  NeedsDeletion names objects whose immutable fields would have to change, and which may hold data. They are
                  recreated if they are deleted, which strict sync allows for them.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              objects:
                description: Objects is the number of managed objects.
                type: integer
              observedGeneration:
                description: ObservedGeneration is the generation that the status
                  describes.
                format: int64
                type: integer
              observedTemplate:
                description: ObservedTemplate is the version of the Template that
                  the status describes. It is empty if the Template is missing.
                properties:
                  generation:
                    format: int64
                    type: integer
                  uid:
                    description: |-
                      UID is a type that holds unique ID values, including UUIDs.  Because we
                      don't ONLY use UUIDs, this is an alias to string.  Being a type captures
                      intent and helps make sure that UIDs and names do not get conflated.
                    type: string
                type: object
              outputs:
                additionalProperties:
                  additionalProperties:
                    type: string
                  type: object
                description: Outputs holds the values of each output by namespace/name,
                  or by name for cluster-scoped objects.
                type: object
              outputsOmitted:
                description: OutputsOmitted counts the output values that were omitted
                  to keep the status within its size limit.
                type: integer
              pendingPrune:
                description: PendingPrune describes data that is deleted after a grace
                  period.
                properties:
                  blockedBy:
                    description: BlockedBy is the namespace/name of an instance that
                      must first be corrected or approved.
                    type: string
                  data:
                    description: Data includes the data of child instances.
                    properties:
                      count:
                        description: Count is the number of objects.
                        type: integer
                      objects:
                        description: Objects names the first objects.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - count
                    type: object
                  deleteAfter:
                    description: DeleteAfter is the earliest time at which any of
                      the data is deleted.
                    format: date-time
                    type: string
                required:
                - data
                - deleteAfter
                type: object
              phase:
                description: Phase is the lifecycle phase of an instance.
                type: string
              plan:
                description: Plan describes what resuming a suspended instance would
                  change.
                properties:
                  changes:
                    description: Changes may be truncated. The counts are always complete.
                    items:
                      description: Change is a planned change to one object.
                      properties:
                        action:
                          description: Action is what a plan does to an object.
                          type: string
                        apiVersion:
                          type: string
                        fields:
                          description: Fields are the paths of the fields that an
                            update changes, without their values.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        kind:
                          type: string
                        name:
                          type: string
                        namespace:
                          type: string
                      required:
                      - action
                      - apiVersion
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  create:
                    type: integer
                  data:
                    description: Data is the data that the plan deletes, including
                      that of child instances.
                    properties:
                      count:
                        description: Count is the number of objects.
                        type: integer
                      objects:
                        description: Objects names the first objects.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - count
                    type: object
                  delete:
                    type: integer
                  orphan:
                    type: integer
                  replace:
                    type: integer
                  unchanged:
                    type: integer
                  update:
                    type: integer
                required:
                - create
                - delete
                - orphan
                - unchanged
                - update
                type: object
              random:
                description: Random describes the first objects that have fields with
                  a random part.
                items:
                  description: RandomFields names the fields of a rendered object
                    that have a random part.
                  properties:
                    differing:
                      description: Differing are the kept keys whose live value does
                        not match their copies.
                      items:
                        description: DifferingKey is a key of a Secret that shares
                          a random value with others in the template, but not in the
                          cluster.
                        properties:
                          key:
                            type: string
                          source:
                            description: Source names the Secret whose value the key
                              gets if it is emptied. Without one, all copies must
                              be replaced.
                            type: string
                        required:
                        - key
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    fixed:
                      description: Fixed are the kept keys that still have the fixed
                        value that they had before they became random.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    group:
                      description: Group is the same positive number for the Secrets
                        of an instance that share keys.
                      type: integer
                    inheritedFrom:
                      description: InheritedFrom is the namespace/name of another
                        instance that had the Secret's keys first.
                      type: string
                    kept:
                      description: |-
                        Kept are the keys of a Secret that keep their live value. A key that is removed or emptied gets the value of
                        its copies, or else a new one.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    kind:
                      type: string
                    name:
                      type: string
                    namespace:
                      type: string
                    recreate:
                      description: Recreate is true if the Secret's keys cannot be
                        emptied, so that only its deletion replaces them.
                      type: boolean
                    unkept:
                      description: Unkept are the paths of the other fields, which
                        change with the template, its parameters or a kept key.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - kind
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              randomOmitted:
                description: RandomOmitted counts the rest.
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
