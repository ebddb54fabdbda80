---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zaentrumaddonpreviews.zaentrum.io
spec:
  group: zaentrum.io
  names:
    kind: ZaentrumAddonPreview
    listKind: ZaentrumAddonPreviewList
    plural: zaentrumaddonpreviews
    singular: zaentrumaddonpreview
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.addon
      name: Addon
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ZaentrumAddonPreview asks the operator to plan a proposed spec without changing the addon. The operator writes the
          status once, and deletes the preview two minutes after its creation.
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
            description: PreviewSpec is a proposed change to an addon, or a request
              to list what removed addons left.
            properties:
              addon:
                description: Addon is the name of the addon, which need not exist.
                maxLength: 40
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                type: string
              annotations:
                additionalProperties:
                  type: string
                description: Annotations are added to those of the addon.
                type: object
              listKept:
                description: ListKept asks for status.kept instead of a plan.
                type: boolean
              proposed:
                description: Proposed replaces the addon's spec. Its suspend field
                  is ignored.
                properties:
                  chart:
                    description: Chart is the chart to install.
                    properties:
                      digest:
                        description: Digest is sha256:… and, when set, must match
                          the fetched archive.
                        pattern: ^(sha256:[a-f0-9]{64})?$
                        type: string
                      ref:
                        description: Ref is oci://registry/path/chart, without a tag
                          or digest, or an https:// link to a chart archive.
                        maxLength: 2048
                        minLength: 1
                        pattern: ^(oci|https)://[^\s]+$
                        type: string
                      version:
                        description: |-
                          Version is the tag, required for an oci:// chart. It is ignored for an https:// archive, whose URL determines the
                          version.
                        maxLength: 128
                        pattern: ^([A-Za-z0-9_][A-Za-z0-9._+-]*)?$
                        type: string
                    required:
                    - ref
                    type: object
                    x-kubernetes-validations:
                    - message: version is required for an oci:// chart
                      rule: '!self.ref.startsWith(''oci://'') || (has(self.version)
                        && self.version != "")'
                    - message: ref must not include a digest; set digest instead
                      rule: '!self.ref.startsWith(''oci://'') || !self.ref.substring(6).contains(''@'')'
                    - message: ref must not include a tag; set version instead
                      rule: '!self.ref.startsWith(''oci://'') || !self.ref.substring(self.ref.lastIndexOf(''/'')).contains('':'')'
                  revisionHistoryLimit:
                    description: RevisionHistoryLimit is the number of revisions to
                      keep for rollback, 10 by default.
                    format: int32
                    maximum: 50
                    minimum: 2
                    type: integer
                  route:
                    description: |-
                      Route is how users and other pods reach the addon. Without it, an isolated addon keeps its route, a new addon takes
                      that of its kept data, and any other is served as in the mode Shared. It is not part of a revision, so a rollback
                      leaves it unchanged.
                    properties:
                      access:
                        description: |-
                          Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                          omitted, deployed roles stay in force.
                        enum:
                        - SignedIn
                        - Roles
                        - Public
                        type: string
                      clients:
                        description: |-
                          Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                          no user to zae. The tokens of zae's clients never do.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      groups:
                        description: |-
                          Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                          not limit who may use the addon, so Access must be set when Groups is first set.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: Mode is Isolated for a host of its own behind
                          zae's sign-in, or Shared for a path on the portal's origin.
                        enum:
                        - Isolated
                        - Shared
                        type: string
                      oidcCallbacks:
                        description: |-
                          OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                          URI with a native application's own scheme.
                        items:
                          maxLength: 256
                          pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      passThrough:
                        description: |-
                          PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                          identity from zae.
                        type: boolean
                      passwords:
                        description: Passwords lets admitted users create passwords
                          for clients that cannot follow a browser's sign-in, such
                          as Git.
                        type: boolean
                      peers:
                        description: |-
                          Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                          sign-in and can claim to be any user.
                        items:
                          description: Peer selects pods that may connect to an isolated
                            addon.
                          properties:
                            namespace:
                              description: Namespace defaults to the addon's.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            podLabels:
                              additionalProperties:
                                type: string
                              description: PodLabels selects pods in the namespace.
                                Without it, all of them may connect.
                              maxProperties: 16
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: set namespace, podLabels or both
                            rule: has(self.__namespace__) || (has(self.podLabels)
                              && size(self.podLabels) > 0)
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      publicPaths:
                        description: PublicPaths need no sign-in, and neither do the
                          paths below them. Use them for the application's own API
                          clients.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      roles:
                        description: |-
                          Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                          guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      signInPaths:
                        description: SignInPaths and the paths below them need a sign-in,
                          even if Access or PublicPaths make them public.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      userHeader:
                        description: UserHeader also carries the user's name, for
                          an application that cannot read Remote-User. Clients cannot
                          set it.
                        pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: the access Roles requires roles
                      rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                        && size(self.roles) > 0)'
                    - message: roles require the access Roles, or the access Public
                        with signInPaths
                      rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                        && (self.access == ''Roles'' || (self.access == ''Public''
                        && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                    - message: passwords require the mode Isolated
                      rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                    - message: access, publicPaths and peers require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                        || has(self.peers))
                    - message: oidcCallbacks and passThrough require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) ||
                        has(self.passThrough))
                    - message: signInPaths, userHeader, groups and clients require
                        the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                        has(self.userHeader) || has(self.groups) || has(self.clients))
                  suspend:
                    description: Suspend makes the operator compute and report the
                      plan without applying or pruning anything.
                    type: boolean
                  temporary:
                    description: |-
                      Temporary marks an addon that is not backed up, and whose deletion, even by a prune, deletes its data and the
                      services that name it in spec.temporaryAddon. Only a new addon without kept data can be temporary.
                    type: boolean
                  values:
                    description: 'Values are the non-secret values: a JSON object.'
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  valuesFrom:
                    description: ValuesFrom are values from Secrets or ConfigMaps
                      of the addon, applied in order.
                    items:
                      description: |-
                        ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
                        and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
                      properties:
                        kind:
                          description: ValuesSourceKind is the kind of object a ValuesSource
                            reads.
                          enum:
                          - Secret
                          - ConfigMap
                          type: string
                        name:
                          maxLength: 253
                          minLength: 1
                          type: string
                        optional:
                          description: Optional tolerates a missing object or key.
                          type: boolean
                        targetPath:
                          description: |-
                            TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
                            being parsed as a values document.
                          maxLength: 1024
                          type: string
                        valuesKey:
                          description: |-
                            ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
                            unless TargetPath is set.
                          maxLength: 253
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - chart
                type: object
              secret:
                description: |-
                  Secret names a Secret in proposed.valuesFrom that exists only for this preview. It must be named
                  zaentrum-addon-<addon>-preview-… and owned by the preview. The operator waits for it, and deletes it after use.
                maxLength: 253
                pattern: ^zaentrum-addon-[-a-z0-9]+$
                type: string
              unconfirmed:
                description: Unconfirmed plans the spec as if it were applied directly,
                  as with kubectl. That confirms no deletion of a PVC.
                type: boolean
            type: object
            x-kubernetes-validations:
            - message: addon and proposed are required unless listKept is set
              rule: (has(self.listKept) && self.listKept) || (has(self.addon) && has(self.proposed))
          status:
            description: PreviewStatus is the result of a preview.
            properties:
              diff:
                description: Diff lists the objects that would be created, updated
                  or deleted.
                items:
                  description: ObjectDiff is the change to one object.
                  properties:
                    action:
                      description: DiffAction is what would happen to an object.
                      enum:
                      - create
                      - update
                      - delete
                      type: string
                    fields:
                      description: Fields are the fields that change, sorted by path.
                        A deleted object has none.
                      items:
                        description: FieldDiff is the change to one field.
                        properties:
                          new:
                            description: New is the proposed value as JSON, (masked)
                              or (too large). It is omitted if the field is removed.
                            type: string
                          old:
                            description: Old is the deployed value as JSON, (masked)
                              or (too large). It is omitted if the field is added.
                            type: string
                          path:
                            description: Path is the field, such as spec.template.spec.containers[worker].image.
                            type: string
                        required:
                        - path
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    kind:
                      type: string
                    name:
                      type: string
                    omitted:
                      description: Omitted counts the fields that were left out to
                        limit the size of the diff.
                      format: int32
                      type: integer
                  required:
                  - action
                  - kind
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              firstRoute:
                description: |-
                  FirstRoute is the route with which to add an addon that has never been installed: plan.suggestedRoute, with the
                  restrictions that an admin chose for an earlier attempt.
                properties:
                  access:
                    description: |-
                      Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                      omitted, deployed roles stay in force.
                    enum:
                    - SignedIn
                    - Roles
                    - Public
                    type: string
                  clients:
                    description: |-
                      Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                      no user to zae. The tokens of zae's clients never do.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  groups:
                    description: |-
                      Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                      not limit who may use the addon, so Access must be set when Groups is first set.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  mode:
                    description: Mode is Isolated for a host of its own behind zae's
                      sign-in, or Shared for a path on the portal's origin.
                    enum:
                    - Isolated
                    - Shared
                    type: string
                  oidcCallbacks:
                    description: |-
                      OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                      URI with a native application's own scheme.
                    items:
                      maxLength: 256
                      pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  passThrough:
                    description: |-
                      PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                      identity from zae.
                    type: boolean
                  passwords:
                    description: Passwords lets admitted users create passwords for
                      clients that cannot follow a browser's sign-in, such as Git.
                    type: boolean
                  peers:
                    description: |-
                      Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                      sign-in and can claim to be any user.
                    items:
                      description: Peer selects pods that may connect to an isolated
                        addon.
                      properties:
                        namespace:
                          description: Namespace defaults to the addon's.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        podLabels:
                          additionalProperties:
                            type: string
                          description: PodLabels selects pods in the namespace. Without
                            it, all of them may connect.
                          maxProperties: 16
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set namespace, podLabels or both
                        rule: has(self.__namespace__) || (has(self.podLabels) && size(self.podLabels)
                          > 0)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  publicPaths:
                    description: PublicPaths need no sign-in, and neither do the paths
                      below them. Use them for the application's own API clients.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: |-
                      Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                      guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  signInPaths:
                    description: SignInPaths and the paths below them need a sign-in,
                      even if Access or PublicPaths make them public.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  userHeader:
                    description: UserHeader also carries the user's name, for an application
                      that cannot read Remote-User. Clients cannot set it.
                    pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: the access Roles requires roles
                  rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                    && size(self.roles) > 0)'
                - message: roles require the access Roles, or the access Public with
                    signInPaths
                  rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                    && (self.access == ''Roles'' || (self.access == ''Public'' &&
                    has(self.signInPaths) && size(self.signInPaths) > 0)))'
                - message: passwords require the mode Isolated
                  rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                - message: access, publicPaths and peers require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                    || has(self.peers))
                - message: oidcCallbacks and passThrough require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) || has(self.passThrough))
                - message: signInPaths, userHeader, groups and clients require the
                    mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.signInPaths) || has(self.userHeader)
                    || has(self.groups) || has(self.clients))
              kept:
                description: Kept answers spec.listKept. It is sorted by addon, with
                  data first.
                items:
                  description: KeptObject is a PVC or values Secret that a removed
                    addon left.
                  properties:
                    access:
                      description: Access describes who could open the removed addon,
                        if it was isolated. A new addon of its name inherits that.
                      type: string
                    addon:
                      description: Addon is the name of the removed addon.
                      type: string
                    chartName:
                      description: ChartName is the name in the Chart.yaml of the
                        removed addon, if it was recorded.
                      type: string
                    createdAt:
                      format: date-time
                      type: string
                    inputs:
                      description: |-
                        Inputs lists the secret inputs that the last deployed revision read from a values Secret. It is empty for a Secret
                        that only an earlier revision used.
                      items:
                        type: string
                      type: array
                    installed:
                      description: Installed is true if an addon of that name is installed
                        again, and does not use the object.
                      type: boolean
                    keptFor:
                      description: KeptFor names the datastores for which a Secret
                        with generated values stays. It is deleted with the last of
                        them.
                      items:
                        type: string
                      type: array
                    kind:
                      type: string
                    name:
                      type: string
                    namespace:
                      description: Namespace is the object's namespace.
                      type: string
                    needsAdoption:
                      description: |-
                        NeedsAdoption is true for a PVC that was orphaned or restored instead of kept. A new addon takes it back only when
                        asked to adopt it.
                      type: boolean
                    onlySecrets:
                      description: OnlySecrets is true if the addon is removed, and
                        none of its PVCs or datastores remains.
                      type: boolean
                    size:
                      description: Size is the storage that a PVC requests.
                      type: string
                    version:
                      description: Version is the removed addon's chart version, if
                        it was recorded together with its plain values.
                      type: string
                  required:
                  - addon
                  - createdAt
                  - kind
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message is a one-line, human-readable summary.
                type: string
              observedGeneration:
                description: ObservedGeneration is the generation of the preview that
                  the status was written for.
                format: int64
                type: integer
              phase:
                description: Phase is Planned or PlanFailed once the preview is complete.
                type: string
              plan:
                description: Plan is the plan that the addon would have if it were
                  suspended with the proposed spec.
                properties:
                  adopt:
                    description: |-
                      Adopt is the value of the zaentrum.io/adopt annotation that this plan was computed with. Clients wait until it
                      matches the annotation, because changing an annotation does not change the generation.
                    type: string
                  appImage:
                    description: AppImage is the rendered image that the chart's inputs
                      image.repository and image.tag select, if it has them.
                    type: string
                  changes:
                    description: Changes are the differences from the deployed objects.
                    properties:
                      added:
                        description: Added lists the new objects, each as {kind, name}
                          or as the string "Kind/name".
                        x-kubernetes-preserve-unknown-fields: true
                      adopted:
                        description: Adopted are the existing, ownerless objects that
                          applying the plan takes over.
                        items:
                          description: ObjectRef names an object in the addon's namespace.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      images:
                        description: 'Images lists the replaced images, each as {kind,
                          name, container, from, to} or as "Kind/name: old → new".'
                        x-kubernetes-preserve-unknown-fields: true
                      modified:
                        description: |-
                          Modified lists the existing objects that would be updated. If its pod template changes, a Deployment rolls out
                          and a Job runs again.
                        items:
                          description: ModifiedObject is an existing object that would
                            be updated.
                          properties:
                            fields:
                              description: |-
                                Fields are the paths of the fields that would change, sorted, such as
                                spec.template.spec.containers[worker].image; never their values. For a Secret they are names of keys.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            kind:
                              type: string
                            name:
                              type: string
                            omitted:
                              description: Omitted is the number of fields that are
                                not listed. If it is set, the last entry of fields
                                is a note about them.
                              format: int32
                              type: integer
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      removed:
                        description: Removed lists the objects to delete, in the same
                          form as Added.
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                  chart:
                    description: PlanChart is the fetched chart.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      appVersion:
                        description: AppVersion is the appVersion in Chart.yaml.
                        type: string
                      description:
                        type: string
                      digest:
                        description: Digest is sha256:… of the chart archive's bytes.
                        type: string
                      name:
                        type: string
                      requested:
                        description: |-
                          Requested is spec.chart at the time of the plan. It lets the operator apply the planned content even if the tag
                          has moved since.
                        properties:
                          digest:
                            type: string
                          ref:
                            type: string
                          version:
                            type: string
                        required:
                        - ref
                        type: object
                      signature:
                        description: Signature is the result of verifying the archive.
                          It is omitted unless a rule of the trust policy covers the
                          chart.
                        properties:
                          enforced:
                            description: Enforced is true if the policy refuses new
                              archives from this location unless they are verified.
                            type: boolean
                          issuer:
                            description: Issuer is the OpenID issuer of a keyless
                              signer.
                            type: string
                          message:
                            description: Message explains why the archive is not verified.
                            type: string
                          method:
                            description: Method is cosign-key, keyless or provenance.
                              It is set if the archive is verified.
                            type: string
                          signer:
                            description: Signer is the key's name in the policy, the
                              certificate's identity or the OpenPGP user ID.
                            type: string
                          verified:
                            description: Verified is true if a signer that the policy
                              trusts has signed the archive.
                            type: boolean
                        required:
                        - verified
                        type: object
                      stale:
                        description: Stale is true if the registry could not be queried
                          and a cached archive was used.
                        type: boolean
                      version:
                        type: string
                    type: object
                  comparison:
                    description: |-
                      Comparison compares the planned chart with the deployed one. It is set only while a change of chart waits to be
                      applied. A plan without it is not known to be harmless.
                    properties:
                      differences:
                        description: Differences lists what changes. Those that need
                          review come first, the most serious at the top.
                        items:
                          description: Difference is one finding of a Comparison.
                            It never contains a secret value.
                          properties:
                            from:
                              description: From is the deployed value. It is set only
                                for identifiers, such as an image or a mount path.
                              type: string
                            harmless:
                              description: Harmless is true if this kind of change
                                may be installed without review.
                              type: boolean
                            id:
                              description: ID is the stable identifier of the kind
                                of change, such as mount-changed.
                              type: string
                            message:
                              description: Message describes the difference in one
                                line, including its object.
                              type: string
                            object:
                              description: Object is the object that changes. The
                                chart and its inputs have kind Chart and no name.
                              properties:
                                kind:
                                  type: string
                                name:
                                  type: string
                              required:
                              - kind
                              - name
                              type: object
                            path:
                              description: Path is the object's field, or the dotted
                                path of an input.
                              type: string
                            to:
                              description: To is the planned value, in the same form
                                as From.
                              type: string
                          required:
                          - id
                          - message
                          - object
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      harmless:
                        description: Harmless is true if every difference is known
                          to be harmless, including those that are omitted.
                        type: boolean
                      omitted:
                        description: Omitted is the number of differences that are
                          not listed.
                        format: int32
                        type: integer
                    required:
                    - harmless
                    type: object
                  deletesData:
                    description: DeletesData lists the objects in changes.removed
                      that hold data. They are deleted once the new revision is healthy.
                    items:
                      description: ObjectRef names an object in the addon's namespace.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  details:
                    description: Details has IDs and fields for the entries of valuesErrors,
                      violations, warnings and effects that programs act on.
                    items:
                      description: PlanDetail describes one of a plan's messages for
                        programs, which must not depend on its wording.
                      properties:
                        digest:
                          description: Digest is the digest of a chart archive.
                          type: string
                        from:
                          description: From and To describe a setting before and after
                            the change. Each is omitted if the setting is off.
                          type: string
                        id:
                          description: ID is the stable identifier of the kind of
                            message, such as value-required. More may be added.
                          type: string
                        index:
                          description: Index is the message's position in that list.
                          format: int32
                          type: integer
                        keyword:
                          description: Keyword is the schema keyword that a value
                            violates. So far, it is set only for pattern.
                          type: string
                        list:
                          description: List is the field of the plan that has the
                            message.
                          type: string
                        object:
                          description: Object is the object that the message is about.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        owner:
                          description: Owner is the other addon that controls the
                            object.
                          type: string
                        path:
                          description: Path is the dotted path of a value, or of a
                            field in the spec.
                          type: string
                        rule:
                          description: Rule is the ID of a guardrail.
                          type: string
                        text:
                          description: Text is the message without its object and
                            path. It is omitted if the message has neither.
                          type: string
                        to:
                          type: string
                        unchanged:
                          description: Unchanged marks a warning that the deployed
                            revision has too.
                          type: boolean
                      required:
                      - id
                      - index
                      - list
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  effects:
                    description: |-
                      Effects describe what applying the plan does besides changing objects. Deleted data and wider access come first,
                      followed by such effects as addresses that stop working, Jobs that run again and pods that restart.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  findings:
                    description: |-
                      Findings are the guardrail violations and warnings with their rule IDs, in the order of Violations and Warnings.
                      Rejections by the Kubernetes API server are not included.
                    items:
                      description: Finding is one guardrail violation or warning.
                      properties:
                        id:
                          description: ID is the stable identifier of the rule.
                          type: string
                        level:
                          description: FindingLevel is the severity of a finding.
                          enum:
                          - refuse
                          - warn
                          type: string
                        object:
                          description: Object is the offending object. The chart itself
                            has kind Chart and no name.
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        path:
                          description: Path is the field, such as spec.template.spec.volumes[1];
                            empty for the object as a whole.
                          type: string
                        title:
                          description: Title is a short description of the rule.
                          type: string
                      required:
                      - id
                      - level
                      - object
                      - title
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  ignoredKeys:
                    description: IgnoredKeys are the paths of up to ten keys or target
                      paths that seem to be mistyped, and do not affect the rendered
                      objects.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  inputs:
                    description: Inputs lists the source of each input's value, in
                      schema order.
                    items:
                      description: PlanInput describes the source and the chart default
                        of an input.
                      properties:
                        chartValue:
                          description: |-
                            ChartValue is the input's default in values.yaml (not in the schema), encoded as JSON. It is omitted if it is
                            large or contains a secret, and for secret and generated inputs.
                          type: string
                        path:
                          description: Path is the dotted path of the input.
                          type: string
                        state:
                          description: InputState is where the value of an input comes
                            from.
                          enum:
                          - set
                          - generated
                          - chart
                          - default
                          - missing
                          - unset
                          type: string
                      required:
                      - path
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  kept:
                    description: |-
                      Kept is the revision of the same chart that a removed addon of this name left with its data or values. It is set
                      until the addon is installed. A preview with inherit starts from it; the operator applies only the spec.
                    properties:
                      appImage:
                        description: AppImage is that of the revision's plan.
                        type: string
                      chartName:
                        description: ChartName and Version identify the chart.
                        type: string
                      keepData:
                        description: |-
                          KeepData is true if a user had set the annotation zaentrum.io/keep-data to "true". An addon that is added through the
                          API inherits it.
                        type: boolean
                      removedAt:
                        description: RemovedAt is when this was recorded.
                        format: date-time
                        type: string
                      values:
                        description: Values are the revision's plain values.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      valuesFrom:
                        description: ValuesFrom lists the revision's secret inputs
                          whose Secret was kept, and its bindings whose service still
                          exists.
                        items:
                          description: |-
                            ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
                            and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
                          properties:
                            kind:
                              description: ValuesSourceKind is the kind of object
                                a ValuesSource reads.
                              enum:
                              - Secret
                              - ConfigMap
                              type: string
                            name:
                              maxLength: 253
                              minLength: 1
                              type: string
                            optional:
                              description: Optional tolerates a missing object or
                                key.
                              type: boolean
                            targetPath:
                              description: |-
                                TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
                                being parsed as a values document.
                              maxLength: 1024
                              type: string
                            valuesKey:
                              description: |-
                                ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
                                unless TargetPath is set.
                              maxLength: 253
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      valuesLeftOut:
                        description: ValuesLeftOut is true if Values omits the values,
                          because they are too large or contain a secret.
                        type: boolean
                      version:
                        type: string
                    required:
                    - chartName
                    - removedAt
                    - version
                    type: object
                  objects:
                    description: Objects are all rendered objects, in apply order.
                    items:
                      description: ObjectRef names an object in the addon's namespace.
                      properties:
                        kind:
                          type: string
                        name:
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  replan:
                    description: Replan is the value of the zaentrum.io/replan annotation
                      that this plan was computed with.
                    type: string
                  route:
                    description: Route is the planned spec.route.
                    properties:
                      access:
                        description: |-
                          Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                          omitted, deployed roles stay in force.
                        enum:
                        - SignedIn
                        - Roles
                        - Public
                        type: string
                      clientSecretHash:
                        description: ClientSecretHash is the SHA-256 hash of the deployed
                          OpenID Connect client's random secret.
                        type: string
                      clients:
                        description: |-
                          Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                          no user to zae. The tokens of zae's clients never do.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      groups:
                        description: |-
                          Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                          not limit who may use the addon, so Access must be set when Groups is first set.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: Mode is Isolated for a host of its own behind
                          zae's sign-in, or Shared for a path on the portal's origin.
                        enum:
                        - Isolated
                        - Shared
                        type: string
                      oidcCallbacks:
                        description: |-
                          OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                          URI with a native application's own scheme.
                        items:
                          maxLength: 256
                          pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      passThrough:
                        description: |-
                          PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                          identity from zae.
                        type: boolean
                      passwords:
                        description: Passwords lets admitted users create passwords
                          for clients that cannot follow a browser's sign-in, such
                          as Git.
                        type: boolean
                      peers:
                        description: |-
                          Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                          sign-in and can claim to be any user.
                        items:
                          description: Peer selects pods that may connect to an isolated
                            addon.
                          properties:
                            namespace:
                              description: Namespace defaults to the addon's.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            podLabels:
                              additionalProperties:
                                type: string
                              description: PodLabels selects pods in the namespace.
                                Without it, all of them may connect.
                              maxProperties: 16
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: set namespace, podLabels or both
                            rule: has(self.__namespace__) || (has(self.podLabels)
                              && size(self.podLabels) > 0)
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      public:
                        description: |-
                          Public is set only in an addon's status.route, for a public addon with roles, whose access is stored as Roles there.
                          An earlier release ignores the roles of a public addon, and would admit every user to its sign-in paths.
                        type: boolean
                      publicPaths:
                        description: PublicPaths need no sign-in, and neither do the
                          paths below them. Use them for the application's own API
                          clients.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      roles:
                        description: |-
                          Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                          guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      signInPaths:
                        description: SignInPaths and the paths below them need a sign-in,
                          even if Access or PublicPaths make them public.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      url:
                        description: URL is the origin of an isolated addon, such
                          as https://notes.apps.example.org.
                        type: string
                      userHeader:
                        description: UserHeader also carries the user's name, for
                          an application that cannot read Remote-User. Clients cannot
                          set it.
                        pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: the access Roles requires roles
                      rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                        && size(self.roles) > 0)'
                    - message: roles require the access Roles, or the access Public
                        with signInPaths
                      rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                        && (self.access == ''Roles'' || (self.access == ''Public''
                        && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                    - message: passwords require the mode Isolated
                      rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                    - message: access, publicPaths and peers require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                        || has(self.peers))
                    - message: oidcCallbacks and passThrough require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) ||
                        has(self.passThrough))
                    - message: signInPaths, userHeader, groups and clients require
                        the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                        has(self.userHeader) || has(self.groups) || has(self.clients))
                  suggestedRoute:
                    description: |-
                      SuggestedRoute is the route that the chart suggests for a new addon, or that of the addon's kept data. It is omitted
                      if the installation has no domain for applications.
                    properties:
                      access:
                        description: |-
                          Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                          omitted, deployed roles stay in force.
                        enum:
                        - SignedIn
                        - Roles
                        - Public
                        type: string
                      clients:
                        description: |-
                          Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                          no user to zae. The tokens of zae's clients never do.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      groups:
                        description: |-
                          Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                          not limit who may use the addon, so Access must be set when Groups is first set.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: Mode is Isolated for a host of its own behind
                          zae's sign-in, or Shared for a path on the portal's origin.
                        enum:
                        - Isolated
                        - Shared
                        type: string
                      oidcCallbacks:
                        description: |-
                          OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                          URI with a native application's own scheme.
                        items:
                          maxLength: 256
                          pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      passThrough:
                        description: |-
                          PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                          identity from zae.
                        type: boolean
                      passwords:
                        description: Passwords lets admitted users create passwords
                          for clients that cannot follow a browser's sign-in, such
                          as Git.
                        type: boolean
                      peers:
                        description: |-
                          Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                          sign-in and can claim to be any user.
                        items:
                          description: Peer selects pods that may connect to an isolated
                            addon.
                          properties:
                            namespace:
                              description: Namespace defaults to the addon's.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            podLabels:
                              additionalProperties:
                                type: string
                              description: PodLabels selects pods in the namespace.
                                Without it, all of them may connect.
                              maxProperties: 16
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: set namespace, podLabels or both
                            rule: has(self.__namespace__) || (has(self.podLabels)
                              && size(self.podLabels) > 0)
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      publicPaths:
                        description: PublicPaths need no sign-in, and neither do the
                          paths below them. Use them for the application's own API
                          clients.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      roles:
                        description: |-
                          Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                          guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      signInPaths:
                        description: SignInPaths and the paths below them need a sign-in,
                          even if Access or PublicPaths make them public.
                        items:
                          maxLength: 256
                          pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      userHeader:
                        description: UserHeader also carries the user's name, for
                          an application that cannot read Remote-User. Clients cannot
                          set it.
                        pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: the access Roles requires roles
                      rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                        && size(self.roles) > 0)'
                    - message: roles require the access Roles, or the access Public
                        with signInPaths
                      rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                        && (self.access == ''Roles'' || (self.access == ''Public''
                        && has(self.signInPaths) && size(self.signInPaths) > 0)))'
                    - message: passwords require the mode Isolated
                      rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                    - message: access, publicPaths and peers require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                        || has(self.peers))
                    - message: oidcCallbacks and passThrough require the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) ||
                        has(self.passThrough))
                    - message: signInPaths, userHeader, groups and clients require
                        the mode Isolated
                      rule: self.mode == 'Isolated' || !(has(self.signInPaths) ||
                        has(self.userHeader) || has(self.groups) || has(self.clients))
                  valuesErrors:
                    description: ValuesErrors are schema and render errors, such as
                      a missing required input.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  valuesOutline:
                    description: |-
                      ValuesOutline lists the keys and types of the chart's default values as JSON, without the values.
                      It is omitted if the status is too large.
                    type: string
                  valuesSchema:
                    description: ValuesSchema is the chart's values.schema.json as
                      a string; empty when it has none.
                    type: string
                  violations:
                    description: 'Violations are guardrail refusals, such as "Deployment/example-worker:
                      hostPath volume not allowed".'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  volumes:
                    description: Volumes are the rendered PVCs.
                    items:
                      description: PlanVolume is a rendered PVC.
                      properties:
                        name:
                          type: string
                        size:
                          description: Size is the requested storage, such as 10Gi.
                          type: string
                      required:
                      - name
                      - size
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  warnings:
                    description: Warnings are problems that do not block the plan,
                      such as a field that changes on every render.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  workloads:
                    description: Workloads are the rendered Deployments and Jobs.
                    items:
                      description: Workload is a Deployment or Job with its distinct
                        images and container ports, in template order.
                      properties:
                        images:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        kind:
                          type: string
                        name:
                          type: string
                        ports:
                          items:
                            format: int32
                            type: integer
                          type: array
                          x-kubernetes-list-type: atomic
                        schedule:
                          description: Schedule is the cron expression of a CronJob.
                          type: string
                        timeZone:
                          description: TimeZone is the time zone of the schedule.
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              restrictedRoute:
                description: |-
                  RestrictedRoute is the addon's route with the stricter settings that the planned chart suggests. It is set only if there
                  are any, and no revision has been healthy yet.
                properties:
                  access:
                    description: |-
                      Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
                      omitted, deployed roles stay in force.
                    enum:
                    - SignedIn
                    - Roles
                    - Public
                    type: string
                  clients:
                    description: |-
                      Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
                      no user to zae. The tokens of zae's clients never do.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  groups:
                    description: |-
                      Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
                      not limit who may use the addon, so Access must be set when Groups is first set.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  mode:
                    description: Mode is Isolated for a host of its own behind zae's
                      sign-in, or Shared for a path on the portal's origin.
                    enum:
                    - Isolated
                    - Shared
                    type: string
                  oidcCallbacks:
                    description: |-
                      OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
                      URI with a native application's own scheme.
                    items:
                      maxLength: 256
                      pattern: ^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  passThrough:
                    description: |-
                      PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
                      identity from zae.
                    type: boolean
                  passwords:
                    description: Passwords lets admitted users create passwords for
                      clients that cannot follow a browser's sign-in, such as Git.
                    type: boolean
                  peers:
                    description: |-
                      Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
                      sign-in and can claim to be any user.
                    items:
                      description: Peer selects pods that may connect to an isolated
                        addon.
                      properties:
                        namespace:
                          description: Namespace defaults to the addon's.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        podLabels:
                          additionalProperties:
                            type: string
                          description: PodLabels selects pods in the namespace. Without
                            it, all of them may connect.
                          maxProperties: 16
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set namespace, podLabels or both
                        rule: has(self.__namespace__) || (has(self.podLabels) && size(self.podLabels)
                          > 0)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  publicPaths:
                    description: PublicPaths need no sign-in, and neither do the paths
                      below them. Use them for the application's own API clients.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: |-
                      Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
                      guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  signInPaths:
                    description: SignInPaths and the paths below them need a sign-in,
                      even if Access or PublicPaths make them public.
                    items:
                      maxLength: 256
                      pattern: ^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  userHeader:
                    description: UserHeader also carries the user's name, for an application
                      that cannot read Remote-User. Clients cannot set it.
                    pattern: ^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: the access Roles requires roles
                  rule: '!has(self.access) || self.access != ''Roles'' || (has(self.roles)
                    && size(self.roles) > 0)'
                - message: roles require the access Roles, or the access Public with
                    signInPaths
                  rule: '!has(self.roles) || size(self.roles) == 0 || (has(self.access)
                    && (self.access == ''Roles'' || (self.access == ''Public'' &&
                    has(self.signInPaths) && size(self.signInPaths) > 0)))'
                - message: passwords require the mode Isolated
                  rule: self.mode == 'Isolated' || !has(self.passwords) || !self.passwords
                - message: access, publicPaths and peers require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths)
                    || has(self.peers))
                - message: oidcCallbacks and passThrough require the mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.oidcCallbacks) || has(self.passThrough))
                - message: signInPaths, userHeader, groups and clients require the
                    mode Isolated
                  rule: self.mode == 'Isolated' || !(has(self.signInPaths) || has(self.userHeader)
                    || has(self.groups) || has(self.clients))
              valuesSecrets:
                description: ValuesSecrets lists the addon's values Secrets without
                  their data, including those kept from a removed addon.
                items:
                  description: ValuesSecret is a values Secret of an addon, without
                    its data.
                  properties:
                    createdAt:
                      description: CreatedAt is the Secret's creation time.
                      format: date-time
                      type: string
                    generated:
                      description: Generated is true if the Secret holds the generated
                        values.
                      type: boolean
                    kept:
                      description: Kept is true if the Secret outlives the addon.
                      type: boolean
                    keys:
                      description: Keys are the Secret's keys, sorted. Each is an
                        input path or the name of a values document.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    name:
                      type: string
                  required:
                  - createdAt
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
