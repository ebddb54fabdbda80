components:
  schemas:
    AccessEnded:
      description: AccessEnded reports what a sign-out, a block, an unblock, a reset,
        a removal or a taken name has ended.
      properties:
        ended:
          description: Describes what has ended, for people.
          items:
            type: string
          type: array
        passwords:
          description: The revoked passwords for other clients.
          items:
            $ref: '#/components/schemas/Password'
          type: array
        remaining:
          description: Describes the access that remains.
          items:
            type: string
          type: array
        sessions:
          type: integer
        signIns:
          description: The number of sign-ins, and of sessions on addons.
          type: integer
        tokens:
          description: The revoked API tokens, except those that had expired.
          items:
            $ref: '#/components/schemas/Token'
          type: array
      required:
      - signIns
      - sessions
      type: object
    Account:
      description: Account is a user of the bundled provider.
      properties:
        accessEnded:
          $ref: '#/components/schemas/AccessEnded'
          description: Set after a reset or a removal, unless the database is unavailable.
        email:
          type: string
        name:
          type: string
        removed:
          type: boolean
        roles:
          items:
            type: string
          type: array
        warnings:
          description: Consequences of the change that the admin may not expect.
          items:
            type: string
          type: array
        withdrawnRoles:
          description: The roles that set-roles has withdrawn.
          items:
            type: string
          type: array
      required:
      - email
      - name
      - roles
      type: object
    AccountChange:
      additionalProperties: false
      description: AccountChange is the body of POST /api/portal/account-changes.
      properties:
        action:
          description: One of add, remove, set-roles and reset-password.
          type: string
        linkHash:
          description: Instead of passwordHash. The SHA-256 hash, in hex, of a random
            secret with which the user can choose a password once, within seven days.
          type: string
        name:
          description: For add. Defaults to the part of the email address before the
            @.
          type: string
        passwordHash:
          description: For add and reset-password. The bcrypt hash of a random password,
            with a cost of 10.
          type: string
        returning:
          description: For add. Confirms that a removed user returns, and gets their
            accounts in applications again.
          type: boolean
        roles:
          description: For add and set-roles. Replaces all roles.
          items:
            type: string
          type: array
        user:
          description: The email address or, except for add, the user's name or ID.
          type: string
      required:
      - action
      - user
      type: object
    Addon:
      description: Addon is an entry in the addon list.
      properties:
        access:
          description: Who can open the addon now, in words. Omitted until it is installed.
          type: string
        address:
          description: Set for addons registered by address.
          type: string
        appVersion:
          description: 'The deployed application''s version: the tag of its image
            if the chart has the input image.tag, or else the chart''s appVersion.'
          type: string
        autoUpdate:
          $ref: '#/components/schemas/AutoUpdate'
          description: Omitted unless automatic updates are on.
        backups:
          $ref: '#/components/schemas/AddonBackups'
          description: Omitted unless the installation has a backup repository.
        changedAt:
          description: When the addon was last installed, or when it was created if
            it was never installed. For an addon registered by address, when it was
            last registered.
          format: date-time
          type: string
        changedBy:
          description: The author of the newest revision, as in the history.
          type: string
        changes:
          description: What the newest revision changed, as in the history, but without
            the paths of large values.
          items:
            type: string
          type: array
        chart:
          $ref: '#/components/schemas/AddonListChart'
          description: Set for chart addons.
        components:
          items:
            $ref: '#/components/schemas/Component'
          type: array
        deployedVersion:
          description: The deployed chart's version. Omitted until the addon is installed.
          type: string
        desiredVersion:
          description: The chart version in the spec or, for an archive URL, the chart
            version in the plan.
          type: string
        hasSetup:
          description: Whether the registered manifest has a setup checklist.
          type: boolean
        icon:
          description: The name of the icon on its first tile, or else of its chart's
            icon.
          type: string
        managedBy:
          description: The tool whose next apply can revert changes made elsewhere,
            such as Flux, Argo CD, Helm, kubectl or the name of another field manager.
          type: string
        message:
          description: Why the phase is PlanFailed, Degraded or Failed, or which fields
            of the resource cannot be decoded.
          type: string
        name:
          type: string
        pending:
          $ref: '#/components/schemas/PendingChange'
          description: Set if the addon is installed and suspended, and its spec differs
            from the deployed revision.
        phase:
          enum:
          - ""
          - Planned
          - PlanFailed
          - Installing
          - Ready
          - Degraded
          - Failed
          type: string
        registered:
          type: boolean
        registrationError:
          type: string
        suspended:
          type: boolean
        temporary:
          description: 'Whether the addon is temporary: it is not backed up, and any
            deletion deletes its data and its own services.'
          type: boolean
        title:
          type: string
        update:
          $ref: '#/components/schemas/Update'
          description: A newer version, as of the server's last check.
        url:
          description: 'Where users open the addon: a URL, or a path on the portal''s
            origin. Omitted until it is registered with a tile.'
          type: string
      required:
      - name
      - suspended
      - registered
      - components
      type: object
    AddonBackupRequest:
      additionalProperties: false
      description: AddonBackupRequest is the body of POST /api/portal/addon-backups/backup.
      properties:
        addon:
          type: string
        endJobs:
          description: Deletes the addon's running Jobs instead of waiting for them.
          type: boolean
        live:
          description: Keeps the addon running, so its files and rows may not agree.
          type: boolean
      required:
      - addon
      type: object
    AddonBackups:
      description: AddonBackups summarizes the backups of an addon.
      properties:
        beforeUpgrade:
          $ref: '#/components/schemas/Backup'
          description: BeforeUpgrade is the backup from before the last upgrade.
        databases:
          description: Databases is the usage of the addon's databases at their last
            backup.
          items:
            $ref: '#/components/schemas/DatabaseUsage'
          type: array
        dueAt:
          description: DueAt is the first scheduled time that no complete backup has
            followed.
          format: date-time
          type: string
        error:
          type: string
        failedAt:
          description: FailedAt and Error are set if a backup has failed since the
            last complete one.
          format: date-time
          type: string
        failure:
          $ref: '#/components/schemas/TaskFailure'
          description: Failure describes those failures, unless an earlier release
            recorded them.
        last:
          $ref: '#/components/schemas/Backup'
          description: Last is the last complete backup.
        lostDataRestored:
          description: LostDataRestored is true if Last lacks the data that a database
            lost, and a later restore has brought that data back.
          type: boolean
        missing:
          description: Missing lists the IDs of backups that this status named and
            that have vanished from the repository, and MissingAt is when that was
            first found. Both stay until an admin accepts the loss.
          items:
            type: string
          type: array
        missingAt:
          format: date-time
          type: string
        predecessor:
          $ref: '#/components/schemas/BackupRef'
          description: Predecessor is the newest known backup of an earlier addon
            with this name. It is set only while Last is not.
        repository:
          $ref: '#/components/schemas/RepositoryHealth'
          description: Repository is the same for all addons of a namespace.
        restoredFrom:
          description: RestoredFrom is the ID of the last backup of another origin
            that the addon was restored from.
          type: string
        retainedDatabases:
          description: RetainedDatabases were replaced by a restore, and stay until
            an admin deletes them.
          items:
            $ref: '#/components/schemas/RetainedDatabase'
          type: array
        shrunkAt:
          format: date-time
          type: string
        shrunkFrom:
          $ref: '#/components/schemas/Backup'
          description: ShrunkFrom is an earlier backup that is more than twice as
            large as Last, and ShrunkAt the time of the first small one. A backup
            that is taken a week after that clears both.
        task:
          description: Task names the backup or restore that is in progress.
          type: string
        taskAction:
          description: TaskAction and TaskPhase describe that task. TaskMessage is
            set only in the phases Blocked and Unhealthy.
          type: string
        taskMessage:
          type: string
        taskPhase:
          type: string
        trial:
          $ref: '#/components/schemas/BackupTrial'
          description: Trial is the last trial restore of the addon's last backup
            at that time.
        volumes:
          description: Volumes is the usage of the addon's PVCs at their last backup.
          items:
            $ref: '#/components/schemas/VolumeUsage'
          type: array
      type: object
    AddonChart:
      description: AddonChart is the response to GET /api/portal/addon-charts/{name}.
      properties:
        adopt:
          description: The zaentrum.io/adopt annotation.
          type: string
        appVersion:
          description: 'The deployed application''s version: the tag of its image
            if the chart has the input image.tag, or else the chart''s appVersion.'
          type: string
        atomic:
          $ref: '#/components/schemas/AtomicStatus'
          description: The atomic install that wrote the current generation, if any.
        autoUpdate:
          $ref: '#/components/schemas/AutoUpdate'
          description: Omitted unless automatic updates are on.
        backupWait:
          description: WaitingForBackup or BackupFailed while a change of chart version
            waits for a backup. The message has the details.
          type: string
        backupWarning:
          description: Set if the addon has or plans data, and the installation has
            no backup repository.
          type: string
        backups:
          $ref: '#/components/schemas/AddonBackups'
          description: Omitted unless the installation has a backup repository.
        certificate:
          $ref: '#/components/schemas/CertificateStatus'
          description: Omitted unless zae requests a certificate for this addon.
        chart:
          $ref: '#/components/schemas/Chart'
        components:
          items:
            $ref: '#/components/schemas/Component'
          type: array
        deleting:
          description: Whether the addon is being deleted. If so, writes fail with
            409.
          type: boolean
        deployedRoute:
          $ref: '#/components/schemas/RouteStatus'
          description: The deployed route. Omitted if none is deployed.
        deployedVersion:
          description: The deployed chart's version. Omitted until the addon is installed.
          type: string
        desiredVersion:
          description: The chart version in the spec or, for an archive URL, the chart
            version in the plan.
          type: string
        features:
          description: 'The optional request fields that this server accepts: atomic,
            restore, rollback, usage and carry-over.'
          items:
            type: string
          type: array
        generation:
          type: integer
        groups:
          description: The schema objects that group the inputs, in schema order,
            parents first.
          items:
            $ref: '#/components/schemas/Group'
          type: array
        hasSetup:
          description: Whether the registered manifest has a setup checklist.
          type: boolean
        inputs:
          description: The planned chart's inputs, in schema order. Omitted if the
            chart has no usable schema.
          items:
            $ref: '#/components/schemas/Input'
          type: array
        issuerWarning:
          description: Set if pods cannot reach the addon's OpenID Connect issuer.
          type: string
        jobs:
          description: The last run of each Job, sorted by name.
          items:
            $ref: '#/components/schemas/JobRun'
          type: array
        keepSuspended:
          description: Whether the addon was suspended with suspendAddon, rather than
            only to plan a change.
          type: boolean
        lastAppliedChart:
          $ref: '#/components/schemas/AppliedChart'
        managedBy:
          description: The tool whose next apply can revert changes made elsewhere,
            such as Flux, Argo CD, Helm, kubectl or the name of another field manager.
          type: string
        message:
          type: string
        messageRoutine:
          description: Whether the message only says that all components are ready.
          type: boolean
        name:
          type: string
        networkUnverified:
          description: Why that enforcement has not been verified.
          type: string
        networkWarning:
          description: Set if other pods can connect to an isolated addon, because
            the cluster does not enforce its NetworkPolicy.
          type: string
        neverHealthy:
          description: Whether no revision has been healthy yet. If so, preview a
            change of chart with inherit.
          type: boolean
        observedGeneration:
          type: integer
        operations:
          description: What the addon is doing or waiting for, the most significant
            first.
          items:
            $ref: '#/components/schemas/Operation'
          type: array
        pending:
          $ref: '#/components/schemas/PendingChange'
          description: Set if the addon is installed and suspended, and its spec differs
            from the deployed revision.
        pendingPrune:
          description: The objects that the chart no longer renders, PVCs first. They
            are deleted once the deployed revision is healthy, except for those in
            protectedClaims.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        phase:
          enum:
          - ""
          - Planned
          - PlanFailed
          - Installing
          - Ready
          - Degraded
          - Failed
          type: string
        plan:
          $ref: '#/components/schemas/Plan'
        planDigest:
          description: A digest of the plan's content. Equal digests mean that a stored
            plan matches a previewed one.
          type: string
        planSummary:
          $ref: '#/components/schemas/PlanSummary'
          description: The plan's changes and problems, prepared for display.
        problems:
          description: The problems of the addon's rollout and of its bound services.
            They are returned together with usage.
          items:
            $ref: '#/components/schemas/HealthProblem'
          type: array
        protectedClaims:
          description: 'The PVCs that the addon runs without: those in pendingPrune
            that no confirmed plan deletes, and the kept data of its name that it
            has not taken back.'
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        protectedClaimsNote:
          description: Names those PVCs, and how to use them again or delete them.
          type: string
        registered:
          type: boolean
        registrationError:
          type: string
        registrationState:
          description: 'Whether the manifest of the deployed revision is registered:
            Pending, Succeeded or Failed. Registered is also true while the manifest
            of an earlier revision is in use.'
          type: string
        releaseNotes:
          description: What changed in the planned version. Set only if an older version
            is deployed.
          items:
            $ref: '#/components/schemas/ReleaseNote'
          type: array
        replanning:
          description: Whether a refused plan is being computed again, because its
            change was submitted again.
          type: boolean
        repo:
          description: The index.yaml repository that the archive URL came from. If
            set, a patch needs only a version.
          type: string
        route:
          $ref: '#/components/schemas/Route'
          description: The desired route. It includes what the spec inherits from
            the deployed route. Omitted if there is none, which means shared.
        routeUnconfirmed:
          description: True if the desired route is only planned, and restricts no
            user until it is installed.
          type: boolean
        schedules:
          description: The Jobs that run on a schedule, sorted by name. They are not
            in jobs, and do not affect the phase.
          items:
            $ref: '#/components/schemas/ScheduledJob'
          type: array
        secretKeys:
          description: The sorted paths of the secret inputs that are set.
          items:
            type: string
          type: array
        secretRefs:
          additionalProperties:
            $ref: '#/components/schemas/SecretRef'
          description: The source of each secret input, by path.
          type: object
        suspended:
          type: boolean
        temporary:
          description: 'Whether the addon is temporary: it is not backed up, and any
            deletion deletes its data and its own services.'
          type: boolean
        url:
          description: 'Where users open the addon: a URL, or a path on the portal''s
            origin. Omitted until it is registered with a tile.'
          type: string
        usage:
          description: What the addon's volumes and containers use. Only getAddonChart
            returns it, on request.
          items:
            $ref: '#/components/schemas/Usage'
          type: array
        values:
          type: object
        valuesFrom:
          description: All valuesFrom entries, in order, including the secret inputs.
          items:
            $ref: '#/components/schemas/ValuesSource'
          type: array
        valuesHidden:
          description: Whether values is empty because the caller is a viewer.
          type: boolean
      required:
      - name
      - chart
      - suspended
      - phase
      - generation
      - observedGeneration
      - components
      - jobs
      - values
      - secretKeys
      - secretRefs
      - registered
      type: object
    AddonListChart:
      description: AddonListChart is the chart of an entry in the addon list.
      properties:
        digest:
          type: string
        lastApplied:
          $ref: '#/components/schemas/AppliedChart'
          description: The deployed chart.
        ref:
          type: string
        version:
          type: string
      required:
      - ref
      type: object
    AddonSelector:
      additionalProperties: false
      description: AddonSelector is the body of POST /api/portal/addon-backups/list
        and skip.
      properties:
        addon:
          description: Required for skip. Without it, list covers all addons.
          type: string
        origin:
          description: 'For list: only backups of this origin are marked as candidates.'
          type: string
      type: object
    Addons:
      description: Addons is the response to GET /api/portal/addons.
      properties:
        addons:
          items:
            $ref: '#/components/schemas/Addon'
          type: array
        warning:
          description: What a partial list lacks, and why.
          type: string
      required:
      - addons
      type: object
    AddressAnswer:
      description: AddressAnswer is the response to POST /api/portal/addons. It shows
        what was registered or, in a dry run, would be.
      properties:
        address:
          description: The normalized address.
          type: string
        app:
          $ref: '#/components/schemas/App'
        changed:
          description: Whether the manifest differs from the registered one. Set only
            if replaced is true.
          type: boolean
        components:
          items:
            $ref: '#/components/schemas/PartOfAddress'
          type: array
        dryRun:
          type: boolean
        name:
          type: string
        replaced:
          description: Whether the addon was already registered.
          type: boolean
        slots:
          items:
            $ref: '#/components/schemas/Slot'
          type: array
        tiles:
          items:
            $ref: '#/components/schemas/Tile'
          type: array
        version:
          type: string
      required:
      - name
      - address
      - dryRun
      - replaced
      - app
      - tiles
      - slots
      - components
      type: object
    AddressRequest:
      additionalProperties: false
      description: AddressRequest is the body of POST /api/portal/addons, which registers
        an addon by address or refreshes its manifest.
      properties:
        dryRun:
          description: Validate the request and return what would be registered, without
            changing anything.
          type: boolean
        proxyUrl:
          description: 'The URL of the addon''s Service: http://my-addon, http://my-addon:8080
            or http://my-addon.its-namespace.svc.'
          type: string
        replaceAddress:
          description: Allow moving an addon that is already registered at a different
            address.
          type: boolean
        space:
          description: The key of the launchpad section for the addon's tiles. Overrides
            the manifest.
          type: string
      required:
      - proxyUrl
      type: object
    App:
      description: App is a registered app. Its in-cluster address is not exposed.
      properties:
        addon:
          description: The addon that owns the app. Omitted for manually registered
            apps.
          type: string
        baseUrl:
          description: The path of the app's console on the portal's origin, or the
            URL of an isolated addon.
          type: string
        description:
          type: string
        icon:
          type: string
        key:
          type: string
        proxyKey:
          description: The app's key in the proxy path /api/portal/apps/<proxyKey>/….
          type: string
        title:
          type: string
      required:
      - key
      - proxyKey
      - baseUrl
      - title
      type: object
    AppliedChart:
      description: AppliedChart is a chart that was applied. Unlike in a ChartSource,
        Digest is always the digest of the chart archive.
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
    Apps:
      description: Apps is the response to GET /api/portal/apps, sorted by key.
      properties:
        apps:
          items:
            $ref: '#/components/schemas/App'
          type: array
      required:
      - apps
      type: object
    AtomicOptions:
      additionalProperties: false
      description: AtomicOptions configures an atomic install.
      properties:
        timeoutSeconds:
          description: How long the addon may take to become healthy, at most one
            day. Defaults to 300.
          type: integer
      type: object
    AtomicStatus:
      description: AtomicStatus is the progress of an atomic install.
      properties:
        deadline:
          description: When the install fails unless the addon is healthy.
          format: date-time
          type: string
        generation:
          description: The generation that the install request wrote.
          type: integer
        irreversible:
          description: Whether a failure will not be undone.
          type: boolean
        keepsData:
          description: Whether removing a failed first install keeps its PVCs, because
            the addon has the annotation zaentrum.io/keep-data.
          type: boolean
        note:
          description: Why the install cannot be undone, or what the rollback could
            not restore.
          type: string
        reason:
          description: Why the install failed.
          type: string
        revision:
          description: The revision to restore. Omitted for a first install, which
            is removed instead.
          type: integer
        state:
          description: Pending, Succeeded, RollingBack, RolledBack, Removing or Failed.
            Failed means that the install failed and was not undone.
          type: string
      required:
      - state
      - generation
      - deadline
      type: object
    Audit:
      description: 'Audit is the response to GET /api/portal/audit: a page of entries,
        newest first.'
      properties:
        entries:
          items:
            $ref: '#/components/schemas/AuditEntry'
          type: array
        next:
          description: Pass this as the before parameter to get the next page. Omitted
            on the last page.
          type: integer
      required:
      - entries
      type: object
    AuditEntry:
      description: AuditEntry records one write, or one read of logs.
      properties:
        action:
          description: The operation in words, such as "install addon".
          type: string
        addon:
          type: string
        after:
          $ref: '#/components/schemas/AuditState'
        appVersion:
          description: The application's version in the plan that was installed.
          type: string
        before:
          $ref: '#/components/schemas/AuditState'
          description: The state before the write. Omitted if the addon did not exist
            or was not read.
        changed:
          description: The sorted paths of the inputs or spec fields that were added,
            removed or changed.
          items:
            type: string
          type: array
        client:
          type: string
        code:
          description: The error code, if the request failed.
          type: string
        deletesData:
          description: Whether the plan for a service deletes data.
          type: boolean
        effect:
          description: 'The step of a reviewed change to an addon: proposed (stored
            and planned, but not deployed), withdrawn or installed. Omitted for any
            other write.'
          type: string
        id:
          description: Later entries have higher ids.
          type: integer
        note:
          description: Why the server acted, for a write that it made by itself, the
            backup task that the write affects, or that it skips a backup.
          type: string
        outcome:
          description: One of done, replayed (an idempotent retry), refused (nothing
            changed), forbidden, dry-run, failed (possibly applied in part) or begun
            (in progress or interrupted).
          type: string
        resource:
          description: The target if it is not an addon, such as services/postgres/main
            or capabilities/cert-manager.
          type: string
        rollbackTo:
          description: The revision that the write restores, or plans to restore if
            it leaves the addon suspended.
          type: integer
        secretsSetAgain:
          description: The sorted paths of the secret inputs that had a stored value,
            and were stored again. The API server cannot read Secrets, so only the
            addon's history reports whether their values changed.
          items:
            type: string
          type: array
        status:
          type: integer
        subject:
          description: The token's sub claim. Together with client, it identifies
            the caller; user is a display name.
          type: string
        summary:
          description: A one-line description of the changes.
          type: string
        superseded:
          description: Set on a dry run if the next entry is the same request by the
            same caller, without the dry run.
          type: boolean
        target:
          description: 'What the request is about, for people: an addon, a service
            as KIND/NAME, a user''s name, or else the resource.'
          type: string
        time:
          format: date-time
          type: string
        trace:
          type: string
        user:
          type: string
        verb:
          description: The OpenAPI operation id.
          type: string
        workloads:
          description: The components or Jobs that were restarted or rerun, or whose
            logs were selected.
          items:
            type: string
          type: array
      required:
      - id
      - time
      - subject
      - client
      - verb
      - outcome
      type: object
    AuditState:
      description: AuditState is an addon's state before or after a write.
      properties:
        address:
          description: Set for addons registered by address.
          type: string
        chart:
          $ref: '#/components/schemas/Chart'
          description: The desired chart. Any query string is removed from its URL.
        inputs:
          description: The sorted paths of the plain values.
          items:
            type: string
          type: array
        keptData:
          description: Whether a deleted addon's PVCs were kept.
          type: boolean
        keptValues:
          description: Whether a deleted addon's values Secrets were kept.
          type: boolean
        route:
          $ref: '#/components/schemas/Route'
          description: The desired route, if the spec has one.
        secretInputs:
          items:
            type: string
          type: array
        suspended:
          type: boolean
      type: object
    AutoUpdate:
      description: AutoUpdate is the policy and the status of an addon's automatic
        updates.
      properties:
        last:
          $ref: '#/components/schemas/AutoUpdateResult'
          description: The most recent outcome.
        minAgeSeconds:
          description: How long a version must have been available, at most 90 days.
            The time starts when the server first plans the version's archive.
          type: integer
        range:
          description: The semver range of the versions to install, such as ^1.2,
            ~1.2.3 or *.
          type: string
        review:
          $ref: '#/components/schemas/AutoUpdateResult'
          description: The newest version that waits for review. An older version
            may have been installed since.
        skipped:
          description: Why the addon is currently skipped.
          type: string
        timeoutSeconds:
          description: How long the addon may take to become healthy before it is
            rolled back, at most one day. Defaults to 300.
          type: integer
        window:
          description: When an update may start, as "[DAYS] HH:MM-HH:MM [ZONE]", such
            as "Sat,Sun 02:00-05:00 Europe/Zurich". The defaults are every day and
            UTC. Without a window, an update may start at any time.
          type: string
      required:
      - range
      type: object
    AutoUpdatePolicy:
      additionalProperties: false
      description: AutoUpdatePolicy is the body of PUT /api/portal/addon-charts/{name}/auto-update.
      properties:
        minAgeSeconds:
          description: How long a version must have been available, at most 90 days.
            The time starts when the server first plans the version's archive.
          type: integer
        range:
          description: The semver range of the versions to install, such as ^1.2,
            ~1.2.3 or *.
          type: string
        timeoutSeconds:
          description: How long the addon may take to become healthy before it is
            rolled back, at most one day. Defaults to 300.
          type: integer
        window:
          description: When an update may start, as "[DAYS] HH:MM-HH:MM [ZONE]", such
            as "Sat,Sun 02:00-05:00 Europe/Zurich". The defaults are every day and
            UTC. Without a window, an update may start at any time.
          type: string
      required:
      - range
      type: object
    AutoUpdateResult:
      description: AutoUpdateResult is the outcome of an automatic update to one version.
      properties:
        difference:
          description: The ID of the plan's most serious difference, if that is why
            the version was held.
          type: string
        message:
          type: string
        outcome:
          type: string
        reason:
          description: 'Why the version was held: DeletesData, NeedsInput, NewWarning,
            Untrusted, Differs, Refused, Irreversible or Reverted.'
          type: string
        time:
          format: date-time
          type: string
        version:
          type: string
      required:
      - version
      - outcome
      - time
      type: object
    Availability:
      description: Availability is the response to GET /api/portal/addon-charts.
      properties:
        appsDomain:
          description: The domain under which isolated addons are served. Omitted
            if the installation has none.
          type: string
        available:
          type: boolean
        features:
          description: 'The optional parts of the API that the server supports: shared-route,
            preview-archive and carry-over.'
          items:
            type: string
          type: array
        note:
          description: Why chart addons are unavailable. Omitted if they are available.
          type: string
      required:
      - available
      type: object
    Backup:
      description: Backup describes a complete backup in the repository.
      properties:
        addon:
          type: string
        addonUID:
          description: AddonUID distinguishes addons that had the same name.
          type: string
        appVersion:
          description: AppVersion is the application's version in that revision. Older
            backups have none.
          type: string
        beforeLoss:
          description: BeforeLoss is set if one of its databases had lost its data,
            and had not been restored since. It is the ID of the last backup before
            that loss.
          type: string
        bytes:
          description: Bytes is the size of the files and dumps, before compression
            and deduplication.
          type: integer
        candidate:
          description: Candidate is true in a list if a restore that names no backup
            could mean this one.
          type: boolean
        cause:
          type: string
        data:
          description: Data lists the PVCs and databases in the backup, such as pvc/files
            and postgres/notes.
          items:
            type: string
          type: array
        extensions:
          description: Extensions lists the PostgreSQL extensions of its databases.
          items:
            type: string
          type: array
        foreign:
          description: Foreign is true if another installation took the backup.
          type: boolean
        healthy:
          description: Healthy is whether the addon's workloads were healthy when
            the backup began. It is unset in older backups, and if the addon was starting.
          type: boolean
        id:
          type: string
        installation:
          description: Installation is the start of the UID of the namespace in which
            the backup was taken. Older backups have none.
          type: string
        leftOut:
          description: LeftOut lists what the addon used and the backup does not hold,
            such as redis/cache.
          items:
            type: string
          type: array
        live:
          description: Live is true if the addon was not stopped.
          type: boolean
        removed:
          description: Removed is true if that addon has been removed since.
          type: boolean
        restoredFrom:
          description: RestoredFrom is the ID of the backup of another origin that
            this addon was restored from.
          type: string
        revision:
          type: integer
        sequence:
          description: Sequence orders the backups of one addon even if the clock
            was wrong. Older backups have none.
          type: integer
        time:
          format: date-time
          type: string
        trialFailedAt:
          description: TrialFailedAt is set instead if its last trial restore failed.
          format: date-time
          type: string
        verifiedAt:
          description: VerifiedAt is when the backup last passed a trial restore in
            this installation.
          format: date-time
          type: string
        version:
          description: Version and Revision are the chart version and the revision
            that were deployed.
          type: string
      required:
      - id
      - addon
      - time
      type: object
    BackupArchive:
      description: BackupArchive is a directory of backups and WAL files in an object
        store. It outlives its service.
      properties:
        name:
          description: Pass this as restore.archive to create a service from the archive.
          type: string
        spec:
          $ref: '#/components/schemas/ServiceArchiveSpec'
        status:
          $ref: '#/components/schemas/ServiceArchiveStatus'
      required:
      - name
      - spec
      - status
      type: object
    BackupList:
      description: BackupList is the response to GET /api/portal/backups.
      properties:
        archives:
          description: Newest first.
          items:
            $ref: '#/components/schemas/BackupArchive'
          type: array
      required:
      - archives
      type: object
    BackupRef:
      description: BackupRef identifies a backup in the repository.
      properties:
        id:
          type: string
        time:
          format: date-time
          type: string
      required:
      - id
      - time
      type: object
    BackupRequest:
      description: BackupRequest is the response to POST /api/portal/services/{kind}/{name}/backups.
      properties:
        archive:
          type: string
        name:
          description: The backup appears under this name in the archive once the
            controller has started it.
          type: string
      required:
      - archive
      - name
      type: object
    BackupTask:
      description: BackupTask is a backup, a restore or another task that the operator
        carries out.
      properties:
        deleting:
          description: Whether the task is being canceled. It is deleted once the
            addon has been started again.
          type: boolean
        name:
          type: string
        spec:
          $ref: '#/components/schemas/BackupTaskSpec'
        status:
          $ref: '#/components/schemas/BackupTaskStatus'
      required:
      - name
      - spec
      - status
      type: object
    BackupTaskSpec:
      description: BackupTaskSpec is the request of a task.
      properties:
        accept:
          description: Accept lets a restore in the phase Unhealthy finish, and delete
            the previous data. For a check, it accepts the loss of a repository or
            of backups, which is then no longer reported.
          type: boolean
        action:
          type: string
        addon:
          description: Addon is the name of the addon, which need not exist for Restore
            and List. Without it, List lists all addons.
          type: string
        allowUnsaved:
          description: AllowUnsaved lets a restore replace current data that cannot
            be backed up. What can be read is still saved.
          type: boolean
        backup:
          description: Backup is the ID of the backup to restore. The default is the
            newest one that was not taken before a restore.
          type: string
        beforeUpgrade:
          description: BeforeUpgrade restores the backup from before the addon's last
            upgrade instead.
          type: boolean
        cause:
          description: Cause is recorded with a backup. The default is Request.
          type: string
        confirmed:
          description: Confirmed lets a restore continue after the phase Planned.
          type: boolean
        dataOnly:
          description: DataOnly restores the files, databases and generated values
            into the installed addon, and leaves its spec as it is. The addon's Jobs
            run again.
          type: boolean
        database:
          description: Database is the retained database to delete.
          type: string
        endJobs:
          description: EndJobs lets a backup delete the addon's running Jobs instead
            of waiting for them. A restore always does.
          type: boolean
        from:
          description: From names another addon of the same chart, whose backup is
            copied into this one. It requires DataOnly.
          type: string
        giveUp:
          description: GiveUp ends a restore in the phase Blocked, and starts the
            addon on its data as it is.
          type: boolean
        inPlace:
          description: InPlace deletes the current data before it restores the backup's,
            for volumes that have no room for both.
          type: boolean
        keepSecrets:
          description: KeepSecrets decides between an installed addon's secret inputs
            (true) and the backup's (false). With From, it decides between their generated
            values instead. If they differ, a restore without it fails.
          type: boolean
        live:
          description: Live keeps the addon running during a backup, so its files
            and rows may not agree.
          type: boolean
        origin:
          description: Origin limits the default backup to those of one installation,
            or of the addon whose UID starts with it.
          type: string
        readPercent:
          description: ReadPercent is the share of the data that a check reads. The
            default is 100.
          type: integer
        revision:
          description: Revision restores the newest backup of that revision of the
            addon instead.
          type: integer
        shared:
          $ref: '#/components/schemas/SharedData'
          description: Shared is what a restore leaves to another addon's restore,
            which it waits for.
      required:
      - action
      type: object
    BackupTaskStatus:
      description: BackupTaskStatus is the progress and the result of a task.
      properties:
        addonUID:
          description: AddonUID and Generation identify the addon and its spec when
            the task began. A restore updates them when it writes the spec.
          type: string
        attempt:
          description: Attempt numbers the task's Jobs. It increases after each failure.
          type: integer
        backup:
          $ref: '#/components/schemas/Backup'
          description: Backup is the complete backup that the task took. For a restore,
            it holds the state that was replaced.
        backups:
          description: Backups answers List, newest first.
          items:
            $ref: '#/components/schemas/Backup'
          type: array
        concurrent:
          description: Concurrent is true while other addons' backups may use the
            repository together with this one.
          type: boolean
        databases:
          description: Databases is the usage of the databases that the task saved.
          items:
            $ref: '#/components/schemas/DatabaseUsage'
          type: array
        downtimeSeconds:
          type: integer
        error:
          type: string
        expired:
          description: Expired lists the IDs of the backups that the task deletes.
          items:
            type: string
          type: array
        generation:
          type: integer
        message:
          description: Message describes the current step with its progress, or the
            result.
          type: string
        phase:
          type: string
        plan:
          $ref: '#/components/schemas/RestorePlan'
          description: Plan is what a restore does. For Verify, it only names the
            backup.
        reason:
          description: Reason and Error are set once the task has failed. Until the
            phase is Failed, a restore is being undone.
          type: string
        restore:
          $ref: '#/components/schemas/RestoreProgress'
          description: Restore is the progress of a restore.
        since:
          description: Since is when the phase began.
          format: date-time
          type: string
        singlePod:
          description: SinglePod is true if the phase Saving takes the whole backup
            in one pod. If that fails, the task clears it and starts again.
          type: boolean
        stoppedAt:
          description: StoppedAt is when the addon was asked to stop, and DowntimeSeconds
            how long that request lasted.
          format: date-time
          type: string
        volumes:
          description: Volumes is the usage of the PVCs that the task saved.
          items:
            $ref: '#/components/schemas/VolumeUsage'
          type: array
        warnings:
          items:
            type: string
          type: array
      type: object
    BackupTrial:
      description: BackupTrial is the result of a trial restore.
      properties:
        backup:
          description: Backup is the ID of the backup.
          type: string
        error:
          type: string
        reason:
          description: Reason and Error are empty if the backup passed.
          type: string
        time:
          format: date-time
          type: string
      required:
      - backup
      - time
      type: object
    BrowserRequest:
      additionalProperties: false
      description: BrowserRequest is the body of PUT /api/portal/sessions/browser.
      properties:
        browser:
          description: The ID with which this browser started its sessions.
          type: string
      required:
      - browser
      type: object
    CapabilityClaim:
      description: CapabilityClaim is the response to POST /api/portal/capabilities/{name}/claim.
      properties:
        plan:
          $ref: '#/components/schemas/ServicePlan'
          description: The plan for the claim. It has no steps if the capability is
            already owned.
        request:
          description: The ID of the claim request. It appears in the capability's
            claim.request once the claim is processed. Omitted if nothing was requested.
          type: string
      required:
      - plan
      type: object
    CapabilityList:
      description: CapabilityList is the response to GET /api/portal/capabilities.
      properties:
        capabilities:
          items:
            $ref: '#/components/schemas/CapabilityStatus'
          type: array
      required:
      - capabilities
      type: object
    CapabilityState:
      description: CapabilityState is the provenance and readiness of an operator.
        The controller detects both again before it changes a release.
      properties:
        bundledChartVersion:
          description: BundledChartVersion is the version that the catalog pins.
          type: string
        consumers:
          description: Consumers is the number of services in the cluster that need
            the operator, directly or as a prerequisite.
          type: integer
        controller:
          $ref: '#/components/schemas/ServiceController'
        installedChartVersion:
          type: string
        lastTransitionTime:
          description: LastTransitionTime is when provenance or readiness last changed.
          format: date-time
          type: string
        message:
          type: string
        name:
          type: string
        provenance:
          description: Provenance is owned, adopted, absent or indeterminate.
          type: string
        ready:
          type: boolean
        reason:
          type: string
        releaseName:
          type: string
        releaseNamespace:
          type: string
      required:
      - name
      - provenance
      - ready
      - consumers
      type: object
    CapabilityStatus:
      description: CapabilityStatus is the observed state of an operator.
      properties:
        adoption:
          $ref: '#/components/schemas/ServiceAdoption'
          description: Adoption is set while consumers rely on an installation that
            zae does not own.
        bundledChartVersion:
          description: BundledChartVersion is the version that the catalog pins.
          type: string
        claim:
          $ref: '#/components/schemas/ServiceClaimResult'
        claimable:
          description: Claimable is true if zae can take ownership of the release.
          type: boolean
        conditions:
          items:
            $ref: '#/components/schemas/Condition'
          type: array
        consumers:
          description: Consumers is the number of services in the cluster that need
            the operator, directly or as a prerequisite.
          type: integer
        controller:
          $ref: '#/components/schemas/ServiceController'
        evidence:
          description: Evidence lists the observations that determined the provenance.
          items:
            type: string
          type: array
        installedChartVersion:
          type: string
        lastTransitionTime:
          description: LastTransitionTime is when provenance or readiness last changed.
          format: date-time
          type: string
        message:
          type: string
        name:
          type: string
        prerequisites:
          description: Prerequisites are all capabilities that must be installed before
            this one, in install order.
          items:
            type: string
          type: array
        provenance:
          description: Provenance is owned, adopted, absent or indeterminate.
          type: string
        ready:
          type: boolean
        reason:
          type: string
        releaseName:
          type: string
        releaseNamespace:
          type: string
        usedBy:
          description: UsedBy lists the first 100 consumers, such as default/postgres/main.
          items:
            type: string
          type: array
      required:
      - name
      - provenance
      - ready
      - consumers
      type: object
    Catalog:
      description: Catalog is the response to GET /api/portal/addon-catalog.
      properties:
        categories:
          description: The first 50 categories of all charts, sorted.
          items:
            type: string
          type: array
        charts:
          description: The matching charts, best match first.
          items:
            $ref: '#/components/schemas/CatalogEntry'
          type: array
        matched:
          description: The number of matching charts, including those over the limit.
          type: integer
        sources:
          description: The configured sources and the built-in one. Empty if the installation
            has no catalog.
          items:
            $ref: '#/components/schemas/CatalogSource'
          type: array
      required:
      - charts
      - matched
      - sources
      type: object
    CatalogChart:
      description: CatalogChart is the response to GET /api/portal/addon-catalog/chart.
        It describes the requested version.
      properties:
        appVersion:
          description: The appVersion in that version's Chart.yaml.
          type: string
        category:
          type: string
        chart:
          description: An oci:// reference or, with repo, the chart's name.
          type: string
        deprecated:
          type: boolean
        description:
          type: string
        digest:
          description: The archive's digest.
          type: string
        icon:
          description: The name of an icon, as in a manifest.
          type: string
        id:
          description: SOURCE/NAME, which is unique in the catalog.
          type: string
        inputs:
          description: The inputs, in schema order.
          items:
            $ref: '#/components/schemas/Input'
          type: array
        installedAs:
          description: In search results, the name of an addon that is installed from
            this chart.
          type: string
        keywords:
          items:
            type: string
          type: array
        name:
          description: The chart's name, which is also the default name of the addon.
          type: string
        notes:
          description: What this response omits because of a limit.
          items:
            type: string
          type: array
        readme:
          description: 'The first 256 KiB of the chart''s README, as Markdown. It
            is untrusted: render no HTML and load no images.'
          type: string
        releaseNotes:
          description: What changed in this version.
          items:
            $ref: '#/components/schemas/ReleaseNote'
          type: array
        repo:
          type: string
        signature:
          $ref: '#/components/schemas/ChartSignature'
          description: Who signed the archive. Omitted if no trust rule covers the
            chart.
        source:
          type: string
        title:
          type: string
        unavailable:
          description: Why this installation cannot install the chart, and the fix.
            Omitted if no reason is known.
          type: string
        version:
          description: The latest stable version or, if there is none, the latest
            prerelease.
          type: string
        versions:
          description: The published versions, newest first, at most 500.
          items:
            type: string
          type: array
      required:
      - id
      - name
      - source
      - chart
      - version
      - versions
      - digest
      - inputs
      type: object
    CatalogEntry:
      description: CatalogEntry is an addon chart in the catalog. To install it, pass
        its chart, repo and version in a CreateRequest. Its texts are written by the
        chart's publisher.
      properties:
        appVersion:
          description: The appVersion in that version's Chart.yaml.
          type: string
        category:
          type: string
        chart:
          description: An oci:// reference or, with repo, the chart's name.
          type: string
        deprecated:
          type: boolean
        description:
          type: string
        icon:
          description: The name of an icon, as in a manifest.
          type: string
        id:
          description: SOURCE/NAME, which is unique in the catalog.
          type: string
        installedAs:
          description: In search results, the name of an addon that is installed from
            this chart.
          type: string
        keywords:
          items:
            type: string
          type: array
        name:
          description: The chart's name, which is also the default name of the addon.
          type: string
        repo:
          type: string
        source:
          type: string
        title:
          type: string
        unavailable:
          description: Why this installation cannot install the chart, and the fix.
            Omitted if no reason is known.
          type: string
        version:
          description: The latest stable version or, if there is none, the latest
            prerelease.
          type: string
      required:
      - id
      - name
      - source
      - chart
      - version
      type: object
    CatalogSource:
      description: CatalogSource is a Helm repository or an OCI chart that the catalog
        lists.
      properties:
        charts:
          description: The number of addon charts.
          type: integer
        error:
          description: Why the source, or a part of it, cannot be read. The charts
            of the last successful read are still listed.
          type: string
        name:
          type: string
        refreshedAt:
          description: When the source was last read successfully.
          format: date-time
          type: string
        url:
          type: string
      required:
      - name
      - url
      - charts
      type: object
    CertificateStatus:
      description: CertificateStatus is the state of the certificate for an isolated
        addon's host.
      properties:
        message:
          type: string
        ready:
          description: Whether the host has a valid certificate.
          type: boolean
        reason:
          description: 'Issued, or the state of a request or renewal: Pending, Blocked
            or Failed.'
          type: string
      required:
      - ready
      - reason
      - message
      type: object
    Changes:
      description: Changes are the differences between the plan and the deployed objects.
      properties:
        added:
          description: Added lists the new objects, each as {kind, name} or as the
            string "Kind/name".
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        adopted:
          description: Adopted are the existing, ownerless objects that applying the
            plan takes over.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        images:
          description: 'Images lists the replaced images, each as {kind, name, container,
            from, to} or as "Kind/name: old → new".'
          items:
            $ref: '#/components/schemas/ImageChange'
          type: array
        modified:
          description: Modified lists the existing objects that would be updated.
            If its pod template changes, a Deployment rolls out and a Job runs again.
          items:
            $ref: '#/components/schemas/ModifiedObject'
          type: array
        removed:
          description: Removed lists the objects to delete, in the same form as Added.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
      type: object
    Chart:
      additionalProperties: false
      description: Chart is an addon's desired chart.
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
    ChartArchive:
      additionalProperties: false
      description: ChartArchive is the content of /api/portal/addon-charts/{name}/archive.
      properties:
        archive:
          contentEncoding: base64
          description: The packaged chart, in base64. The limit is 512 KiB before
            encoding.
          type: string
      required:
      - archive
      type: object
    ChartSignature:
      description: ChartSignature is the result of checking a chart archive against
        the trust policy.
      properties:
        enforced:
          description: Enforced is true if the policy refuses new archives from this
            location unless they are verified.
          type: boolean
        issuer:
          description: Issuer is the OpenID issuer of a keyless signer.
          type: string
        message:
          description: Message explains why the archive is not verified.
          type: string
        method:
          description: Method is cosign-key, keyless or provenance. It is set if the
            archive is verified.
          type: string
        signer:
          description: Signer is the key's name in the policy, the certificate's identity
            or the OpenPGP user ID.
          type: string
        verified:
          description: Verified is true if a signer that the policy trusts has signed
            the archive.
          type: boolean
      required:
      - verified
      type: object
    ChartVersions:
      description: ChartVersions is the response to GET /api/portal/addon-charts/{name}/versions.
      properties:
        chart:
          $ref: '#/components/schemas/Chart'
          description: The desired chart.
        name:
          type: string
        newer:
          description: The versions newer than the desired one. Includes prereleases
            only if the desired version is a prerelease.
          items:
            type: string
          type: array
        note:
          description: Set if the chart is an archive URL, which has no versions,
            or if the list is incomplete.
          type: string
        running:
          description: The deployed version of this chart, if any.
          type: string
        versions:
          description: The versions in the registry, newest first. Limited to 500.
          items:
            type: string
          type: array
      required:
      - name
      - chart
      - versions
      - newer
      type: object
    Check:
      description: Check is the health of one of portal-api's dependencies.
      properties:
        note:
          type: string
        ok:
          type: boolean
      required:
      - ok
      type: object
    CheckRepositoryRequest:
      additionalProperties: false
      description: CheckRepositoryRequest is the body of POST /api/portal/addon-backups/check.
      properties:
        acceptLoss:
          description: Stops reporting a repository or backups that have vanished.
          type: boolean
        readPercent:
          description: The share of the data to read, from 1 to 100. The default is
            100.
          type: integer
      type: object
    Checks:
      description: Checks is the response to GET /api/portal/check. It starts with
        charts, operator, registry.
      properties:
        checks:
          items:
            $ref: '#/components/schemas/PartCheck'
          type: array
        groups:
          description: The same problems, grouped for display.
          items:
            $ref: '#/components/schemas/ProblemGroup'
          type: array
        problems:
          description: The problems that the checks summarize.
          items:
            $ref: '#/components/schemas/HealthProblem'
          type: array
      required:
      - checks
      type: object
    Comparison:
      description: Comparison is the result of comparing a planned chart with the
        deployed one.
      properties:
        differences:
          description: Differences lists what changes. Those that need review come
            first, the most serious at the top.
          items:
            $ref: '#/components/schemas/Difference'
          type: array
        harmless:
          description: Harmless is true if every difference is known to be harmless,
            including those that are omitted.
          type: boolean
        omitted:
          description: Omitted is the number of differences that are not listed.
          type: integer
      required:
      - harmless
      type: object
    Component:
      description: Component is one applied Deployment.
      properties:
        cause:
          description: Cause is Reason without its advice to read the logs. It is
            omitted if Reason has no such advice.
          type: string
        code:
          description: Code is the fixed name of a pod's problem in Reason, such as
            CrashLoopBackOff or ImagePullBackOff.
          type: string
        crashes:
          description: Crashes is how often a crash-looping container has exited.
            It is reported only while a rollout has no ready pod or still has old
            ones, and once the container has crashed while the bound services were
            Ready.
          type: integer
        desired:
          type: integer
        eviction:
          description: Eviction is the part of Reason that describes an eviction,
            if any.
          type: string
        failing:
          description: Failing is true if Reason is a problem, such as a crashing
            container, rather than normal rollout progress.
          type: boolean
        kind:
          type: string
        name:
          type: string
        ready:
          type: integer
        reason:
          description: Reason explains why the component is not ready.
          type: string
        restartDowntime:
          description: RestartDowntime is true if a restart stops all pods before
            a new one is ready.
          type: boolean
        restartedAt:
          description: RestartedAt is the time of the last restart request that was
            applied.
          format: date-time
          type: string
        rollingOut:
          description: RollingOut is true if Reason only reports a step of a normal
            rollout, such as the number of updated pods.
          type: boolean
      required:
      - name
      - kind
      - ready
      - desired
      type: object
    Condition:
      properties:
        lastTransitionTime:
          format: date-time
          type: string
        message:
          type: string
        observedGeneration:
          type: integer
        reason:
          type: string
        status:
          type: string
        type:
          type: string
      required:
      - type
      - status
      - lastTransitionTime
      - reason
      - message
      type: object
    CreateRequest:
      additionalProperties: false
      description: CreateRequest is the body of POST /api/portal/addon-charts.
      properties:
        adopt:
          description: 'Sets the zaentrum.io/adopt annotation, which lets the addon
            take over existing objects: restored or helm:RELEASE.'
          type: string
        chart:
          description: An oci:// reference, the https:// URL of an archive or, with
            repo, a chart name.
          type: string
        digest:
          type: string
        generation:
          description: If set, the request fails unless the addon is at this generation.
            Use 0 to require that it does not exist.
          type: integer
        name:
          description: Defaults to a name derived from the chart reference.
          type: string
        repo:
          description: 'A chart repository: an https:// URL that serves index.yaml,
            or an oci:// prefix.'
          type: string
        route:
          $ref: '#/components/schemas/Route'
          description: How the addon is served. If omitted, an existing addon keeps
            its route and a new one is shared.
        secretRefs:
          additionalProperties:
            $ref: '#/components/schemas/SecretRef'
          type: object
        secretValues:
          additionalProperties:
            type: string
          description: Secret inputs by dotted path. They are added to those already
            set.
          type: object
        skipBackup:
          description: Applies this change without the backup that it would wait for.
            The plan then has the effect backup-skipped.
          type: boolean
        temporary:
          description: Creates a temporary addon, which is not backed up and leaves
            nothing behind. It is refused for an existing addon that is not temporary.
            If omitted, a temporary addon stays temporary.
          type: boolean
        values:
          description: Replaces the addon's plain values.
          type: object
        version:
          description: An exact version or a semver range. Defaults to the latest
            stable version. The exact version is stored.
          type: string
      required:
      - chart
      type: object
    CreateServiceRequest:
      additionalProperties: false
      description: CreateServiceRequest is the body of POST /api/portal/services.
      properties:
        kind:
          type: string
        name:
          type: string
        spec:
          description: The resource's spec. It must not set managed.overrides. For
            a pruned service, it is a JSON merge patch (RFC 7386) for the recorded
            settings, unless it restores an archive or selects another mode.
          type: object
      required:
      - kind
      - name
      type: object
    DatabaseUsage:
      description: DatabaseUsage describes the size of a bound database.
      properties:
        measuredAt:
          format: date-time
          type: string
        service:
          description: Service is named as in Backup.Data.
          type: string
        usedBytes:
          description: UsedBytes includes the indexes, but not the server's write-ahead
            log or its other databases.
          type: integer
        volumeBytes:
          description: VolumeBytes is the size of the server's volume, if zae knows
            it.
          type: integer
      required:
      - service
      - usedBytes
      - measuredAt
      type: object
    DeleteAnswer:
      description: DeleteAnswer is the response to deleting an addon.
      properties:
        deletedServices:
          description: The services, as KIND/NAME, that were created for a temporary
            addon of this name and are now being deleted.
          items:
            type: string
          type: array
        keptData:
          description: Whether the addon's PVCs are kept.
          type: boolean
        keptValues:
          type: boolean
        name:
          type: string
        removed:
          description: The registration rows that were removed, as kind/key.
          items:
            type: string
          type: array
        resource:
          description: Whether a ZaentrumAddon existed and is now being deleted.
          type: boolean
      required:
      - name
      - resource
      - keptValues
      - removed
      type: object
    DeleteBackupRequest:
      additionalProperties: false
      description: DeleteBackupRequest is the body of POST /api/portal/addon-backups/delete.
        It names either a backup or a database.
      properties:
        addon:
          type: string
        backup:
          description: The ID of a backup.
          type: string
        database:
          description: The name of a database that a restore has retained.
          type: string
      required:
      - addon
      type: object
    Deleted:
      description: Deleted is the data of the event sent when an addon is deleted.
      properties:
        name:
          type: string
      required:
      - name
      type: object
    Difference:
      description: Difference is one finding of a Comparison. It never contains a
        secret value.
      properties:
        from:
          description: From is the deployed value. It is set only for identifiers,
            such as an image or a mount path.
          type: string
        harmless:
          description: Harmless is true if this kind of change may be installed without
            review.
          type: boolean
        id:
          description: ID is the stable identifier of the kind of change, such as
            mount-changed.
          type: string
        message:
          description: Message describes the difference in one line, including its
            object.
          type: string
        object:
          $ref: '#/components/schemas/ObjectRef'
          description: Object is the object that changes. The chart and its inputs
            have kind Chart and no name.
        path:
          description: Path is the object's field, or the dotted path of an input.
          type: string
        to:
          description: To is the planned value, in the same form as From.
          type: string
      required:
      - id
      - object
      - message
      type: object
    Discovery:
      description: Discovery is the response to GET /api/portal/cli/discovery.
      properties:
        auth:
          $ref: '#/components/schemas/DiscoveryAuth'
        capabilityVersion:
          type: integer
        services:
          description: The manifests of registered addons.
          items:
            type: object
          type: array
      required:
      - capabilityVersion
      - services
      type: object
    DiscoveryAuth:
      description: DiscoveryAuth holds the CLI's sign-in settings.
      properties:
        claimsFrom:
          description: 'Selects the bearer token: the access token if empty or access-token,
            the ID token for id-token, and ID_TOKEN~ACCESS_TOKEN for userinfo.'
          type: string
        clientId:
          type: string
        issuer:
          type: string
        redirectUri:
          description: The loopback redirect URI for browser sign-in. If empty, the
            CLI uses http://127.0.0.1/callback on any port.
          type: string
        scope:
          description: The scopes to request, separated by spaces. If empty, clients
            use "openid profile".
          type: string
      required:
      - issuer
      - clientId
      type: object
    Effect:
      description: Effect is one thing that a plan does, directly or through a controller.
      properties:
        alert:
          description: Alert is the title of an effect that the user must not miss.
          type: string
        confirm:
          description: Confirm marks an effect that needs an explicit confirmation.
          type: boolean
        from:
          description: From is the value before the change.
          type: string
        hint:
          description: Hint explains the effect, or how to avoid it.
          type: string
        kind:
          type: string
        message:
          description: Message is complete without the other fields, which are for
            scripts.
          type: string
        subject:
          description: Subject is an object, an operator, an addon or the path of
            a setting.
          type: string
        to:
          description: To is the value after the change.
          type: string
        usedBy:
          description: UsedBy lists the consumers of an operator.
          items:
            type: string
          type: array
        widens:
          description: Widens marks a change of access that is known to admit more.
          type: boolean
      required:
      - kind
      - message
      type: object
    EmptiedMap:
      description: EmptiedMap is a map in a stored spec that loses its last key if
        a file is applied server-side.
      properties:
        path:
          description: The keys that lead from the spec to the map.
          items:
            type: string
          type: array
        shared:
          description: True if the map stays even if the file omits it, usually because
            another field manager owns it too.
          type: boolean
      required:
      - path
      type: object
    EventLog:
      description: 'EventLog is the response to GET /api/portal/addon-charts/{name}/event-log:
        the operator''s Kubernetes events for an addon, oldest first. By default,
        a cluster keeps events for one hour.'
      properties:
        events:
          items:
            $ref: '#/components/schemas/LoggedEvent'
          type: array
        name:
          type: string
      required:
      - name
      - events
      type: object
    ExecRequest:
      additionalProperties: false
      description: ExecRequest is the body of POST /api/portal/addon-charts/{name}/exec.
      properties:
        component:
          description: The default is the only component, or the one that is named
            like the addon.
          type: string
      type: object
    ExecTarget:
      description: ExecTarget identifies a component for a client that connects to
        Kubernetes itself.
      properties:
        addonUID:
          description: The UID of the ZaentrumAddon. A Deployment that it does not
            control belongs to another cluster.
          type: string
        component:
          type: string
        namespace:
          type: string
      required:
      - namespace
      - addonUID
      - component
      type: object
    FieldChange:
      description: FieldChange is a change to one field of a spec.
      properties:
        from:
          type: string
        implied:
          description: Implied marks a default that has no effect in this mode.
          type: boolean
        path:
          type: string
        to:
          type: string
      required:
      - path
      type: object
    FieldDiff:
      description: FieldDiff is the change to one field.
      properties:
        new:
          description: New is the proposed value as JSON, (masked) or (too large).
            It is omitted if the field is removed.
          type: string
        old:
          description: Old is the deployed value as JSON, (masked) or (too large).
            It is omitted if the field is added.
          type: string
        path:
          description: Path is the field, such as spec.template.spec.containers[worker].image.
          type: string
      required:
      - path
      type: object
    Finding:
      description: Finding is one guardrail violation or warning.
      properties:
        id:
          description: ID is the stable identifier of the rule.
          type: string
        level:
          type: string
        object:
          $ref: '#/components/schemas/ObjectRef'
          description: Object is the offending object. The chart itself has kind Chart
            and no name.
        path:
          description: Path is the field, such as spec.template.spec.volumes[1]; empty
            for the object as a whole.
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
    Group:
      description: Group is an object that contains inputs.
      properties:
        description:
          type: string
        keys:
          description: Keys is the exact path, set only if a key is empty or contains
            a dot.
          items:
            type: string
          type: array
        open:
          description: Open means that the group also has a schema for arbitrary keys.
          type: boolean
        path:
          description: Path is the dotted path in the values; Path is never empty.
          type: string
        required:
          description: Required means that the group and all its parents are required.
          type: boolean
        title:
          type: string
      required:
      - path
      - required
      type: object
    HealthProblem:
      description: HealthProblem is something that needs an admin's attention.
      properties:
        affects:
          description: For a service, the addons that are bound to it.
          items:
            type: string
          type: array
        causedBy:
          description: The ID of the outage that explains this problem. Only that
            one is sent as a notification.
          type: string
        detail:
          description: The cause, from the object's status. Notifications omit it.
          type: string
        id:
          description: KIND/NAME, such as addon-degraded/notes. It is the same whenever
            the problem occurs.
          type: string
        impact:
          description: What people cannot do while the problem lasts. It quotes only
            names.
          type: string
        kind:
          type: string
        next:
          $ref: '#/components/schemas/NextStep'
        object:
          $ref: '#/components/schemas/ProblemObject'
        outage:
          description: Whether people cannot use an application, a service or the
            sign-in now.
          type: boolean
        reason:
          description: The fixed name of the cause, such as CrashLoopBackOff or WrongPassword.
          type: string
        severity:
          type: string
        silencedUntil:
          description: Set while the problem is silenced.
          format: date-time
          type: string
        since:
          description: When the problem began or, if its object does not record that,
            when the server first found it.
          format: date-time
          type: string
        summary:
          description: One sentence. Apart from the object's name, it quotes nothing.
          type: string
      required:
      - id
      - kind
      - severity
      - object
      - since
      - summary
      - next
      type: object
    HealthProblems:
      description: HealthProblems is the response to GET /api/portal/problems.
      properties:
        groups:
          description: 'The same problems in the order in which to show them: those
            that need action first, and among these the outages.'
          items:
            $ref: '#/components/schemas/ProblemGroup'
          type: array
        problems:
          description: Sorted by severity, then by ID.
          items:
            $ref: '#/components/schemas/HealthProblem'
          type: array
      required:
      - problems
      type: object
    History:
      description: History is the response to GET /api/portal/addon-charts/{name}/history,
        newest first.
      properties:
        installs:
          items:
            $ref: '#/components/schemas/Install'
          type: array
        name:
          type: string
      required:
      - name
      - installs
      type: object
    ImageChange:
      description: ImageChange is a container whose image would be replaced.
      properties:
        container:
          type: string
        from:
          type: string
        kind:
          type: string
        name:
          type: string
        to:
          type: string
      required:
      - kind
      - name
      - container
      - from
      - to
      type: object
    ImageUpdate:
      description: ImageUpdate is an addon whose image either has newer tags or could
        not be checked.
      properties:
        error:
          description: Why the tags cannot be listed.
          type: string
        image:
          description: The deployed image, which the inputs image.repository and image.tag
            select.
          type: string
        managedBy:
          description: The tool that manages the addon's spec, if any. The tag must
            be changed there.
          type: string
        name:
          type: string
        newer:
          description: The tags of the same form with a higher version, newest first.
          items:
            type: string
          type: array
        skip:
          description: Why no tag can be compared, for a tag such as latest.
          type: string
        tagInput:
          description: The path of the input that sets the tag.
          type: string
      required:
      - name
      - image
      - tagInput
      type: object
    Inherit:
      additionalProperties: false
      description: Inherit selects the parts of a request that the server may fill
        in.
      properties:
        route:
          description: The route. Set it if the user chose none, or to apply the user's
            choices to the result.
          type: boolean
        secrets:
          description: The kept secret inputs and bindings that the request does not
            set.
          type: boolean
        values:
          description: The kept plain values that the request does not set.
          type: boolean
        version:
          description: The version of the kept data. Set it if the user chose no version.
          type: boolean
      type: object
    Inherited:
      description: Inherited has the fields to replace in a request. Preview the result
        again, without inherit.
      properties:
        keptValues:
          description: The kept plain values alone, for a client that edits single
            list items.
          type: object
        notes:
          description: Sentences to show to the user.
          items:
            type: string
          type: array
        route:
          $ref: '#/components/schemas/Route'
          description: For a new addon, the route to start from. For an existing one,
            it is set only if no revision has been healthy yet and the chart suggests
            less access.
        secretRefs:
          additionalProperties:
            $ref: '#/components/schemas/SecretRef'
          description: The request's secretRefs, and the kept ones for the inputs
            that it does not set.
          type: object
        values:
          description: The kept plain values, with those of the request merged over
            them.
          type: object
        version:
          description: The kept version. Omitted if it is the planned one, or cannot
            be fetched.
          type: string
      type: object
    Input:
      description: Input is a configurable value of the planned chart.
      properties:
        chartValue:
          description: The default from the chart's values. Omitted if it is missing
            or long, and for secret and generated inputs.
        conditional:
          description: Conditional means that the input appears only under anyOf,
            oneOf, if or dependencies. It is never Required.
          type: boolean
        default:
          description: Default is the schema's default, which only the settings page's
            form applies. It is omitted for secrets.
        description:
          type: string
        enum:
          description: Enum lists the allowed values. Integers are int64.
          items: true
          type: array
        examples:
          description: Examples lists sample values. It is omitted for secrets.
          items: true
          type: array
        exclusiveMaximum:
          type: number
        exclusiveMinimum:
          type: number
        format:
          description: Constraints, for help text and early feedback. Validate is
            authoritative.
          type: string
        generate:
          description: Generate names the generator that the operator uses when no
            value is set.
          type: string
        group:
          description: Group is the path of the group the input is in; empty at the
            root.
          type: string
        holdsSecrets:
          description: HoldsSecrets means that part of a TypeJSON input is writeOnly.
          type: boolean
        keys:
          description: Keys is the exact path of an unaddressable input.
          items:
            type: string
          type: array
        listOf:
          description: ListOf is the item type of a TypeJSON input that is a list
            of one scalar type.
          type: string
        mapOf:
          description: MapOf is the value type of a TypeJSON input that is a map of
            one scalar type.
          type: string
        maxLength:
          type: number
        maximum:
          type: number
        minLength:
          type: number
        minimum:
          type: number
        multipleOf:
          type: number
        order:
          description: The zero-based position in the chart's schema.
          type: integer
        path:
          description: Path is the dotted path in the values.
          type: string
        pattern:
          type: string
        required:
          description: Required means that the input and all its parents are required.
          type: boolean
        requiredInGroup:
          description: RequiredInGroup means that the input is required whenever its
            parent is set.
          type: boolean
        requiredWhen:
          description: RequiredWhen describes a simple condition that makes the input
            required, such as "when tls.enabled is true". Complex conditions are reported
            only by Validate.
          type: string
        secret:
          description: Secret means that the input or one of its parents is writeOnly.
          type: boolean
        service:
          description: Service is the kind of service, such as postgres, whose connection
            URI a secret input expects.
          type: string
        serviceSettings:
          $ref: '#/components/schemas/ServiceSettings'
          description: ServiceSettings is the spec.managed of a service that is created
            for this input.
        state:
          description: Where the value comes from. Omitted if the plan does not record
            it.
          type: string
        title:
          type: string
        type:
          description: Type is one of the types above.
          type: string
        unaddressable:
          description: Unaddressable means that a key in the path is empty or contains
            a dot, so Path is ambiguous.
          type: boolean
      required:
      - path
      - type
      - required
      - requiredInGroup
      - secret
      - order
      type: object
    Install:
      description: Install is a revision that differs from the previous one in chart,
        values or valuesFrom.
      properties:
        appVersion:
          description: 'The application''s version: the tag of its image if the chart
            has the input image.tag, or else the chart''s appVersion.'
          type: string
        changedBy:
          description: The user who installed the revision, or the field manager of
            a change that was not made through the API.
          type: string
        changedSecrets:
          description: The secret inputs that have another source than in the previous
            revision, and another value.
          items:
            type: string
          type: array
        changes:
          description: What differs from the next older revision in the list, without
            any value.
          items:
            type: string
          type: array
        chart:
          $ref: '#/components/schemas/AppliedChart'
          description: The applied chart, with the digest of its archive.
        chartVersion:
          description: The version in Chart.yaml, which is also known for an archive
            URL.
          type: string
        desired:
          description: Whether this is the newest revision that matches the addon's
            spec.
          type: boolean
        installedAt:
          format: date-time
          type: string
        ready:
          description: 'Whether the revision was healthy: its rollout finished and
            its Jobs completed.'
          type: boolean
        restoredBackup:
          description: The ID of the backup that this revision restored, if it was
            deployed by a restore.
          type: string
        revision:
          description: A number that increases with each revision and never changes.
          type: integer
        rollbackTo:
          description: The revision that this one restored, if it was deployed by
            a rollback.
          type: integer
        secretRefs:
          additionalProperties:
            $ref: '#/components/schemas/SecretRef'
          description: The source of each secret input.
          type: object
        unchangedSecrets:
          description: The secret inputs that have another source than in the previous
            revision, but the same value.
          items:
            type: string
          type: array
        values:
          type: object
        valuesFrom:
          description: All valuesFrom entries, in order, including the secret inputs.
          items:
            $ref: '#/components/schemas/ValuesSource'
          type: array
        valuesHidden:
          description: Whether the values are left out because the caller is a viewer.
          type: boolean
        valuesLeftOut:
          description: Whether values is empty because the values contained a secret,
            are lost, or do not fit in this response.
          type: boolean
        valuesStored:
          description: Whether the values are left out only because of the size of
            this response. getRollback returns them.
          type: boolean
      required:
      - chart
      - values
      - secretRefs
      - installedAt
      - ready
      type: object
    InstallRequest:
      additionalProperties: false
      description: InstallRequest is the optional body of POST /api/portal/addon-charts/{name}/install,
        discard, suspend and resume.
      properties:
        atomic:
          $ref: '#/components/schemas/AtomicOptions'
          description: For install only. If set, the server rolls back unless the
            addon becomes healthy, or removes the addon if this is its first install.
        generation:
          description: If set, the request fails unless the addon is at this generation.
          type: integer
      type: object
    IssuerConfiguration:
      description: IssuerConfiguration is the OpenID configuration of an isolated
        addon's issuer. It only serves to verify tokens.
      properties:
        id_token_signing_alg_values_supported:
          items:
            type: string
          type: array
        issuer:
          type: string
        jwks_uri:
          type: string
      required:
      - issuer
      - jwks_uri
      - id_token_signing_alg_values_supported
      type: object
    JobRun:
      description: JobRun is the last run of one applied Job.
      properties:
        deleted:
          description: Deleted is true if the Job was deleted after it finished.
          type: boolean
        finishTime:
          description: FinishTime is when the Job completed or failed.
          format: date-time
          type: string
        lastExit:
          description: LastExit is how the container of a crash-looping Job exited
            last.
          type: string
        name:
          type: string
        reason:
          description: Reason explains why the Job failed or cannot run.
          type: string
        rerunAt:
          description: RerunAt is the time of the last rerun request that was applied.
          format: date-time
          type: string
        run:
          description: Run is a digest of the Job's inputs. The Job runs again when
            the digest changes.
          type: string
        startTime:
          description: StartTime is when the Job was created.
          format: date-time
          type: string
        state:
          type: string
      required:
      - name
      - state
      type: object
    KeptObject:
      description: KeptObject is a PVC or values Secret that a removed addon left.
      properties:
        access:
          description: Access describes who could open the removed addon, if it was
            isolated. A new addon of its name inherits that.
          type: string
        addon:
          description: Addon is the name of the removed addon.
          type: string
        chartName:
          description: ChartName is the name in the Chart.yaml of the removed addon,
            if it was recorded.
          type: string
        createdAt:
          format: date-time
          type: string
        inputs:
          description: Inputs lists the secret inputs that the last deployed revision
            read from a values Secret. It is empty for a Secret that only an earlier
            revision used.
          items:
            type: string
          type: array
        installed:
          description: Installed is true if an addon of that name is installed again,
            and does not use the object.
          type: boolean
        keptFor:
          description: KeptFor names the datastores for which a Secret with generated
            values stays. It is deleted with the last of them.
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
          description: NeedsAdoption is true for a PVC that was orphaned or restored
            instead of kept. A new addon takes it back only when asked to adopt it.
          type: boolean
        onlySecrets:
          description: OnlySecrets is true if the addon is removed, and none of its
            PVCs or datastores remains.
          type: boolean
        size:
          description: Size is the storage that a PVC requests.
          type: string
        version:
          description: Version is the removed addon's chart version, if it was recorded
            together with its plain values.
          type: string
      required:
      - addon
      - kind
      - name
      - createdAt
      type: object
    KeptObjects:
      description: KeptObjects is the response to GET /api/portal/addon-kept-objects.
      properties:
        objects:
          description: The PVCs and values Secrets that removed addons left, sorted
            by addon, PVCs first.
          items:
            $ref: '#/components/schemas/KeptObject'
          type: array
      required:
      - objects
      type: object
    KeptRevision:
      description: KeptRevision is what a removed addon had deployed when its data
        or its values were kept.
      properties:
        appImage:
          description: AppImage is that of the revision's plan.
          type: string
        chartName:
          description: ChartName and Version identify the chart.
          type: string
        keepData:
          description: KeepData is true if a user had set the annotation zaentrum.io/keep-data
            to "true". An addon that is added through the API inherits it.
          type: boolean
        removedAt:
          description: RemovedAt is when this was recorded.
          format: date-time
          type: string
        values:
          description: Values are the revision's plain values.
          type: object
        valuesFrom:
          description: ValuesFrom lists the revision's secret inputs whose Secret
            was kept, and its bindings whose service still exists.
          items:
            $ref: '#/components/schemas/ValuesSource'
          type: array
        valuesLeftOut:
          description: ValuesLeftOut is true if Values omits the values, because they
            are too large or contain a secret.
          type: boolean
        version:
          type: string
      required:
      - chartName
      - version
      - removedAt
      type: object
    KeptService:
      description: KeptService is a service that outlives an addon.
      properties:
        deleteCommand:
          description: The command that deletes it after the removal. Omitted unless
            it is known to have no other consumer.
          type: string
        note:
          description: What happens to the addon's data in it.
          type: string
        service:
          description: KIND/NAME.
          type: string
        usedBy:
          description: Its other consumers, such as addon/notes.
          items:
            type: string
          type: array
      required:
      - service
      - note
      type: object
    KeySet:
      description: KeySet is a JSON Web Key Set (RFC 7517). Fetch it again when a
        token has an unknown key ID.
      properties:
        keys:
          items:
            type: object
          type: array
      required:
      - keys
      type: object
    LinkPasswordRequest:
      additionalProperties: false
      description: LinkPasswordRequest is the body of POST /api/portal/link-password.
      properties:
        dryRun:
          description: Only checks the link, and ignores the password.
          type: boolean
        password:
          description: At least 12 characters, and at most 72 bytes.
          type: string
        secret:
          description: The fragment of the link.
          type: string
      required:
      - secret
      - password
      type: object
    LogLine:
      description: LogLine is a line that a container printed.
      properties:
        container:
          type: string
        pod:
          type: string
        text:
          description: The text, without control characters other than tabs. It may
            contain secrets.
          type: string
        time:
          description: When the container runtime received the line.
          format: date-time
          type: string
        workload:
          description: The name of the component or Job.
          type: string
      required:
      - time
      - workload
      - pod
      - container
      - text
      type: object
    LoggedEvent:
      description: LoggedEvent is one Kubernetes event.
      properties:
        at:
          description: The time of the last occurrence. For a repeated event, the
            since field holds the time of the first.
          format: date-time
          type: string
        count:
          type: integer
        note:
          type: string
        reason:
          description: A phase or another one-word reason.
          type: string
        since:
          format: date-time
          type: string
        type:
          description: Normal or Warning.
          type: string
      required:
      - at
      - count
      - type
      - reason
      - note
      type: object
    Logs:
      description: Logs is the response to GET /api/portal/addon-charts/{name}/logs,
        and the data of a logs event.
      properties:
        lines:
          description: The lines, oldest first.
          items:
            $ref: '#/components/schemas/LogLine'
          type: array
        notes:
          description: Why some logs are missing, such as a container that has not
            started.
          items:
            type: string
          type: array
      required:
      - lines
      type: object
    Me:
      description: Me is the response to GET /api/portal/me.
      properties:
        addons:
          description: The only addons that an API token may manage. Omitted if it
            has no such limit.
          items:
            type: string
          type: array
        adminRole:
          type: string
        client:
          description: The OAuth client that the token was issued to.
          type: string
        email:
          description: The address with which such a caller signs in.
          type: string
        expiresAt:
          format: date-time
          type: string
        hasPassword:
          description: Whether the caller has a password at the bundled provider.
          type: boolean
        isAdmin:
          description: Whether the token grants admin access, which depends on both
            its roles and its client.
          type: boolean
        isViewer:
          description: 'Whether the token grants only viewer access: no writes, values,
            previews or logs. False for an admin.'
          type: boolean
        roles:
          items:
            type: string
          type: array
        signIn:
          description: The ID of the caller's sign-in, if zae has recorded one.
          type: string
        subject:
          type: string
        username:
          type: string
        viewerRole:
          description: The role that grants viewer access. Omitted if there is none.
          type: string
      required:
      - username
      - subject
      - roles
      - isAdmin
      - adminRole
      - client
      - expiresAt
      type: object
    ModifiedObject:
      description: ModifiedObject is an existing object that would be updated.
      properties:
        fields:
          description: Fields are the paths of the fields that would change, sorted,
            such as spec.template.spec.containers[worker].image; never their values.
            For a Secret they are names of keys.
          items:
            type: string
          type: array
        kind:
          type: string
        name:
          type: string
        omitted:
          description: Omitted is the number of fields that are not listed. If it
            is set, the last entry of fields is a note about them.
          type: integer
      required:
      - kind
      - name
      type: object
    NewPassword:
      description: NewPassword is the response to POST /api/portal/passwords. No other
        response contains the password.
      properties:
        id:
          type: string
        password:
          type: string
        username:
          description: The name by which the application knows the user.
          type: string
      required:
      - id
      - username
      - password
      type: object
    NewSignIn:
      description: NewSignIn is the response to POST /api/portal/sign-ins.
      properties:
        expiresAt:
          format: date-time
          type: string
        token:
          description: The bearer token for later requests.
          type: string
      required:
      - token
      - expiresAt
      type: object
    NextStep:
      description: NextStep is what an admin does about a problem.
      properties:
        action:
          description: 'What the command does to the problem''s addon, if a client
            can offer that as a button: rollback or backup.'
          type: string
        command:
          type: string
        printsStatus:
          description: Whether the command only prints the status of the problem's
            object.
          type: boolean
        text:
          type: string
        view:
          description: 'The view of the settings page that corresponds to the command,
            if any: status, logs, values, plan or upgrade.'
          type: string
      required:
      - text
      - command
      type: object
    ObjectDiff:
      description: ObjectDiff is the change to one object.
      properties:
        action:
          enum:
          - create
          - update
          - delete
          type: string
        fields:
          description: Fields are the fields that change, sorted by path. A deleted
            object has none.
          items:
            $ref: '#/components/schemas/FieldDiff'
          type: array
        kind:
          type: string
        name:
          type: string
        omitted:
          description: Omitted counts the fields that were left out to limit the size
            of the diff.
          type: integer
      required:
      - kind
      - name
      - action
      type: object
    ObjectRef:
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
    Operation:
      description: Operation is something that an addon is doing or waiting for.
      properties:
        exit:
          description: Exit says when the operation ends, or how to end it.
          type: string
        kind:
          description: Kind identifies the operation, such as BackingUp or Suspended.
          type: string
        state:
          description: State completes a sentence that starts with the addon's name.
          type: string
      required:
      - kind
      - state
      - exit
      type: object
    OutdatedAddon:
      description: OutdatedAddon is an installed addon with either an update or an
        error.
      properties:
        choice:
          $ref: '#/components/schemas/VersionChoice'
          description: The versions that a bulk upgrade chooses from. Set whenever
            update is.
        deployedVersion:
          type: string
        error:
          description: Why the chart's versions cannot be listed.
          type: string
        name:
          type: string
        releaseNotes:
          description: What changed in the update's version.
          items:
            $ref: '#/components/schemas/ReleaseNote'
          type: array
        skip:
          description: 'Why a bulk upgrade must skip the addon: it is suspended, has
            a pending change or is managed by another tool.'
          type: string
        update:
          $ref: '#/components/schemas/Update'
      required:
      - name
      - deployedVersion
      type: object
    OwnPasswordRequest:
      additionalProperties: false
      description: OwnPasswordRequest is the body of PUT /api/portal/me/password.
      properties:
        password:
          description: At least 12 characters, and at most 72 bytes.
          type: string
      required:
      - password
      type: object
    PartCheck:
      description: PartCheck is the result of checking one component.
      properties:
        about:
          description: The host, for registry checks.
          type: string
        name:
          description: The component, such as charts, operator, registry or network.
          type: string
        note:
          description: An explanation of the result.
          type: string
        outage:
          description: Whether the problem in the note is an outage.
          type: boolean
        state:
          type: string
      required:
      - name
      - state
      - note
      type: object
    PartOfAddress:
      description: PartOfAddress is a component declared in an addon's manifest.
      properties:
        name:
          type: string
        role:
          description: One of primary, required or optional.
          type: string
        summary:
          type: string
        topics:
          items:
            type: string
          type: array
        workload:
          type: string
      required:
      - name
      - workload
      - role
      type: object
    Password:
      description: Password describes a user's password for one isolated addon.
      properties:
        addon:
          type: string
        createdAt:
          format: date-time
          type: string
        id:
          description: Identifies the password. It is not a credential.
          type: string
        name:
          type: string
        usedAt:
          description: When a client last sent it, to within an hour.
          format: date-time
          type: string
      required:
      - id
      - addon
      - name
      - createdAt
      type: object
    PasswordAddon:
      description: PasswordAddon is an addon for which the caller can create a password.
      properties:
        help:
          description: The chart's instructions for connecting a client, as plain
            text.
          type: string
        name:
          type: string
        title:
          type: string
        url:
          type: string
      required:
      - name
      - title
      - url
      type: object
    PasswordRequest:
      additionalProperties: false
      description: PasswordRequest is the body of POST /api/portal/passwords.
      properties:
        addon:
          type: string
        name:
          description: Names the client, such as phone.
          type: string
      required:
      - addon
      - name
      type: object
    Passwords:
      description: Passwords is the response to GET /api/portal/passwords.
      properties:
        addons:
          items:
            $ref: '#/components/schemas/PasswordAddon'
          type: array
        lifetimeSeconds:
          description: How long passwords work after their user's last sign-in to
            the portal, or 0 if there is no limit.
          type: integer
        passwords:
          items:
            $ref: '#/components/schemas/Password'
          type: array
      required:
      - passwords
      - addons
      - lifetimeSeconds
      type: object
    PasswordsRevoked:
      description: PasswordsRevoked is the response to a request that revokes passwords.
      properties:
        revoked:
          type: integer
      required:
      - revoked
      type: object
    Pasted:
      additionalProperties: false
      description: Pasted describes a values file.
      properties:
        allowPlainSecrets:
          description: Accepts the guessed secrets that cannot become secret inputs
            as plain values.
          type: boolean
        guessedSecrets:
          description: A tree like the values, with true for each value that looks
            like a secret. It is ignored for the chart's inputs.
          type: object
        values:
          description: The file's values, including its secrets. They are checked
            as if merged over those of the request. If omitted, the values of the
            request are checked, and none becomes a secret input.
          type: object
        written:
          description: A tree like the values, with the text of each unquoted scalar
            that JSON writes differently, such as 1.10 and no. The text of a key without
            a value is empty.
          type: object
      type: object
    PastedProblem:
      description: PastedProblem is a value that would have no effect, or an unintended
        one.
      properties:
        hint:
          type: string
        keys:
          description: The keys that lead to the value, up to the first list. Omitted
            if the problem is not about one value.
          items:
            type: string
          type: array
        message:
          type: string
      required:
      - message
      - hint
      type: object
    PastedResult:
      description: PastedResult is the result of comparing pasted values with the
        chart.
      properties:
        plainSecrets:
          description: The paths of the guessed secrets that cannot become secret
            inputs. If there are any, nothing else was checked. Remove them, or set
            allowPlainSecrets.
          items:
            type: string
          type: array
        problems:
          description: Why the values must not be installed. At most 20 are listed.
          items:
            $ref: '#/components/schemas/PastedProblem'
          type: array
        secrets:
          description: The paths of the file's secrets. Send each in secretValues,
            with its text as it was written.
          items:
            type: string
          type: array
        values:
          description: The checked values, with the types that the chart expects and
            without the secrets. Use them instead of those sent.
          type: object
      required:
      - values
      type: object
    PatchRequest:
      additionalProperties: false
      description: PatchRequest is the body of PATCH /api/portal/addon-charts/{name}.
        Omitted fields are left unchanged.
      properties:
        adopt:
          description: Sets the zaentrum.io/adopt annotation and suspends the addon
            for planning. An empty string removes it.
          type: string
        chart:
          type: string
        clearRoute:
          description: Makes the addon shared. It removes the route, or sets the mode
            Shared if an isolated route is deployed.
          type: boolean
        clearSecrets:
          items:
            type: string
          type: array
        digest:
          type: string
        generation:
          description: If set, the request fails unless the addon is at this generation.
          type: integer
        keepSuspended:
          description: If true, an addon that was suspended with suspendAddon stays
            suspended even if suspend is false.
          type: boolean
        repo:
          description: A chart repository. If set, chart is the name of a chart in
            this repository, and defaults to the name of the current chart.
          type: string
        rollbackTo:
          description: Marks the patch as a rollback to this revision; getRollback
            sets it. The patch must have the revision's digest and suspend the addon.
            Installing the plan removes the digest, unless the revision had one in
            its spec.
          type: integer
        route:
          $ref: '#/components/schemas/Route'
          description: Replaces the route.
        secretRefs:
          additionalProperties:
            $ref: '#/components/schemas/SecretRef'
          type: object
        secretValues:
          additionalProperties:
            type: string
          type: object
        skipBackup:
          description: Applies this change without the backup that it would wait for.
            The plan then has the effect backup-skipped. Any later patch must repeat
            it.
          type: boolean
        suspend:
          type: boolean
        values:
          description: Replaces the plain values. An empty object resets them to the
            chart's defaults.
          type: object
        valuesFrom:
          description: Replaces all valuesFrom entries, including the secret inputs.
            secretValues, secretRefs and clearSecrets apply to the result.
          items:
            $ref: '#/components/schemas/ValuesSource'
          type: array
        valuesRevision:
          description: Replaces the plain values with those of this revision. It cannot
            be combined with values.
          type: integer
        version:
          description: An exact version or a semver range; * is the latest stable
            version. The exact version is stored.
          type: string
      type: object
    PatchServiceRequest:
      additionalProperties: false
      description: PatchServiceRequest is the body of PATCH /api/portal/services/{kind}/{name}.
      properties:
        spec:
          description: A JSON merge patch (RFC 7386) for the resource's spec. It must
            not change managed.overrides.
          type: object
      required:
      - spec
      type: object
    PatchUserRequest:
      additionalProperties: false
      description: PatchUserRequest is the body of PATCH /api/portal/users/{user}.
        A block or a new name ends the user's sessions.
      properties:
        blocked:
          type: boolean
        name:
          description: The name that applications see from now on.
          type: string
        take:
          description: Allows a name that another user has or had. This user then
            gets that user's accounts, and the present holder loses all access.
          type: boolean
        takeEmail:
          description: The user's email address, to pass it on to them from the account
            that had it first.
          type: string
      type: object
    Peer:
      additionalProperties: false
      description: Peer selects pods that may connect to an isolated addon.
      properties:
        namespace:
          description: Namespace defaults to the addon's.
          type: string
        podLabels:
          additionalProperties:
            type: string
          description: PodLabels selects pods in the namespace. Without it, all of
            them may connect.
          type: object
      type: object
    PendingChange:
      description: PendingChange is the difference between a suspended addon's spec
        and its deployed revision. Installing or unsuspending the addon would apply
        it.
      properties:
        changedAt:
          description: When the change was stored. Omitted unless it was written through
            the API.
          format: date-time
          type: string
        changedBy:
          description: The user who stored the change. Omitted unless it was written
            through the API.
          type: string
        changes:
          description: 'What differs: any of chart, values, secrets, route and adoption.'
          items:
            type: string
          type: array
        installable:
          description: Whether the plan is current and has no errors.
          type: boolean
        restrictions:
          description: The restrictions that are already in force, and that a discard
            therefore keeps. Omitted if there are none.
          items:
            type: string
          type: array
        summary:
          description: A one-line description, without values.
          type: string
      required:
      - changes
      - summary
      - installable
      type: object
    Plan:
      description: Plan describes what applying the spec would change, and any errors
        that block it.
      properties:
        adopt:
          description: Adopt is the value of the zaentrum.io/adopt annotation that
            this plan was computed with. Clients wait until it matches the annotation,
            because changing an annotation does not change the generation.
          type: string
        appImage:
          description: AppImage is the rendered image that the chart's inputs image.repository
            and image.tag select, if it has them.
          type: string
        changes:
          $ref: '#/components/schemas/Changes'
          description: Changes are the differences from the deployed objects.
        chart:
          $ref: '#/components/schemas/PlanChart'
        comparison:
          $ref: '#/components/schemas/Comparison'
          description: Comparison compares the planned chart with the deployed one.
            It is set only while a change of chart waits to be applied. A plan without
            it is not known to be harmless.
        deletesData:
          description: DeletesData lists the objects in changes.removed that hold
            data. They are deleted once the new revision is healthy.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        details:
          description: Details has IDs and fields for the entries of valuesErrors,
            violations, warnings and effects that programs act on.
          items:
            $ref: '#/components/schemas/PlanDetail'
          type: array
        effects:
          description: Effects describe what applying the plan does besides changing
            objects. Deleted data and wider access come first, followed by such effects
            as addresses that stop working, Jobs that run again and pods that restart.
          items:
            type: string
          type: array
        findings:
          description: Findings are the guardrail violations and warnings with their
            rule IDs, in the order of Violations and Warnings. Rejections by the Kubernetes
            API server are not included.
          items:
            $ref: '#/components/schemas/Finding'
          type: array
        ignoredKeys:
          description: IgnoredKeys are the paths of up to ten keys or target paths
            that seem to be mistyped, and do not affect the rendered objects.
          items:
            type: string
          type: array
        inputs:
          description: Inputs lists the source of each input's value, in schema order.
          items:
            $ref: '#/components/schemas/PlanInput'
          type: array
        kept:
          $ref: '#/components/schemas/KeptRevision'
          description: Kept is the revision of the same chart that a removed addon
            of this name left with its data or values. It is set until the addon is
            installed. A preview with inherit starts from it; the operator applies
            only the spec.
        objects:
          description: Objects are all rendered objects, in apply order.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        replan:
          description: Replan is the value of the zaentrum.io/replan annotation that
            this plan was computed with.
          type: string
        route:
          $ref: '#/components/schemas/RouteStatus'
          description: Route is the planned spec.route.
        suggestedRoute:
          $ref: '#/components/schemas/Route'
          description: SuggestedRoute is the route that the chart suggests for a new
            addon, or that of the addon's kept data. It is omitted if the installation
            has no domain for applications.
        valuesErrors:
          description: ValuesErrors are schema and render errors, such as a missing
            required input.
          items:
            type: string
          type: array
        valuesOutline:
          description: ValuesOutline lists the keys and types of the chart's default
            values as JSON, without the values. It is omitted if the status is too
            large.
          type: string
        valuesSchema:
          description: ValuesSchema is the chart's values.schema.json as a string;
            empty when it has none.
          type: string
        violations:
          description: 'Violations are guardrail refusals, such as "Deployment/example-worker:
            hostPath volume not allowed".'
          items:
            type: string
          type: array
        volumes:
          description: Volumes are the rendered PVCs.
          items:
            $ref: '#/components/schemas/PlanVolume'
          type: array
        warnings:
          description: Warnings are problems that do not block the plan, such as a
            field that changes on every render.
          items:
            type: string
          type: array
        workloads:
          description: Workloads are the rendered Deployments and Jobs.
          items:
            $ref: '#/components/schemas/Workload'
          type: array
      type: object
    PlanChart:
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
          $ref: '#/components/schemas/AppliedChart'
          description: Requested is spec.chart at the time of the plan. It lets the
            operator apply the planned content even if the tag has moved since.
        signature:
          $ref: '#/components/schemas/ChartSignature'
          description: Signature is the result of verifying the archive. It is omitted
            unless a rule of the trust policy covers the chart.
        stale:
          description: Stale is true if the registry could not be queried and a cached
            archive was used.
          type: boolean
        version:
          type: string
      type: object
    PlanDetail:
      description: PlanDetail describes one of a plan's messages for programs, which
        must not depend on its wording.
      properties:
        digest:
          description: Digest is the digest of a chart archive.
          type: string
        from:
          description: From and To describe a setting before and after the change.
            Each is omitted if the setting is off.
          type: string
        id:
          description: ID is the stable identifier of the kind of message, such as
            value-required. More may be added.
          type: string
        index:
          description: Index is the message's position in that list.
          type: integer
        keyword:
          description: Keyword is the schema keyword that a value violates. So far,
            it is set only for pattern.
          type: string
        list:
          description: List is the field of the plan that has the message.
          type: string
        object:
          $ref: '#/components/schemas/ObjectRef'
          description: Object is the object that the message is about.
        owner:
          description: Owner is the other addon that controls the object.
          type: string
        path:
          description: Path is the dotted path of a value, or of a field in the spec.
          type: string
        rule:
          description: Rule is the ID of a guardrail.
          type: string
        text:
          description: Text is the message without its object and path. It is omitted
            if the message has neither.
          type: string
        to:
          type: string
        unchanged:
          description: Unchanged marks a warning that the deployed revision has too.
          type: boolean
      required:
      - list
      - index
      - id
      type: object
    PlanEntry:
      description: Entry is one thing that a plan does or warns about.
      properties:
        alert:
          description: Alert is the title of an effect that the user must not miss.
          type: string
        confirm:
          description: Confirm marks an effect that needs an explicit confirmation.
          type: boolean
        from:
          description: From is the value before the change.
          type: string
        hint:
          description: Hint explains the effect, or how to avoid it.
          type: string
        id:
          description: The ID of the plan's detail or difference that the entry describes,
            if any.
          type: string
        kind:
          type: string
        message:
          description: Message is complete without the other fields, which are for
            scripts.
          type: string
        place:
          description: 'Where clients show it: alert (where the user decides), row
            (the object''s row already shows it), note, warning, unchanged (a warning
            that the deployed revision has too) or detail (on request). Show an unknown
            place as a note.'
          type: string
        problem:
          description: For a guardrail's warning, the message without the rule's ID.
          type: string
        subject:
          description: Subject is an object, an operator, an addon or the path of
            a setting.
          type: string
        suggestedRoute:
          $ref: '#/components/schemas/Route'
          description: The route that would apply a restriction which the new chart
            suggests.
        to:
          description: To is the value after the change.
          type: string
        usedBy:
          description: UsedBy lists the consumers of an operator.
          items:
            type: string
          type: array
        widens:
          description: Widens marks a change of access that is known to admit more.
          type: boolean
      required:
      - kind
      - message
      - place
      type: object
    PlanInput:
      description: PlanInput describes the source and the chart default of an input.
      properties:
        chartValue:
          description: ChartValue is the input's default in values.yaml (not in the
            schema), encoded as JSON. It is omitted if it is large or contains a secret,
            and for secret and generated inputs.
          type: string
        path:
          description: Path is the dotted path of the input.
          type: string
        state:
          type: string
      required:
      - path
      - state
      type: object
    PlanNotice:
      description: Notice is a violation or a warning.
      properties:
        object:
          description: For a guardrail's warning, the object as Kind/name.
          type: string
        problem:
          description: For a guardrail's warning, the text without the object and
            the field.
          type: string
        rule:
          description: The guardrail's ID. Omitted if no guardrail reported it, as
            for a rejection by the cluster.
          type: string
        text:
          type: string
      required:
      - text
      type: object
    PlanRow:
      description: Row describes what a plan does to one object.
      properties:
        change:
          description: What changes, in a few words.
          type: string
        deletesData:
          description: Whether the object is deleted and holds data.
          type: boolean
        effects:
          description: The plan's effects on the object, without what the other fields
            show.
          items:
            type: string
          type: array
        object:
          $ref: '#/components/schemas/ObjectRef'
        op:
          description: One of add, adopt, update, re-run, delete and refused.
          type: string
        waitsFor:
          description: What the install waits for, such as a rollout.
          type: string
      required:
      - op
      - object
      type: object
    PlanSummary:
      description: Summary is a plan as clients display it.
      properties:
        appVersion:
          description: The version of the application that the plan installs.
          type: string
        effects:
          description: The effects that belong to no row, without the findings of
            the comparison. Prefer entries.
          items:
            type: string
          type: array
        entries:
          description: Everything that the plan does or warns about, the most important
            first.
          items:
            $ref: '#/components/schemas/PlanEntry'
          type: array
        rows:
          description: One row per object that changes. Deleted data comes first,
            and other deletions last.
          items:
            $ref: '#/components/schemas/PlanRow'
          type: array
        serious:
          description: Those of the following effects that delete data or widen access.
            Prefer entries.
          items:
            type: string
          type: array
        valuesErrors:
          description: The plan's values errors, in the same order.
          items:
            $ref: '#/components/schemas/PlanValuesError'
          type: array
        violations:
          description: The plan's violations, in the same order.
          items:
            $ref: '#/components/schemas/PlanNotice'
          type: array
        warnings:
          description: The plan's warnings, in the same order.
          items:
            $ref: '#/components/schemas/PlanNotice'
          type: array
      type: object
    PlanValuesError:
      description: ValuesError is a schema or render error.
      properties:
        message:
          type: string
        missing:
          description: Whether a required input, or its whole group, has no value.
          type: boolean
        missingSecret:
          description: The name of a Secret in valuesFrom that does not exist.
          type: string
        path:
          description: The path of the value. Empty for an error about the whole document.
          type: string
        patternMismatch:
          description: Whether the value does not match the schema's pattern.
          type: boolean
        withheld:
          description: Whether a template failed, and its own message is withheld
            because it may contain values.
          type: boolean
      required:
      - path
      - message
      type: object
    PlanVolume:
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
    Pod:
      description: Pod is a pod of a component or Job.
      properties:
        containers:
          description: The names of its containers, init containers first.
          items:
            type: string
          type: array
        name:
          type: string
        workload:
          description: The name of the component or Job.
          type: string
      required:
      - name
      - workload
      - containers
      type: object
    Pods:
      description: Pods is the response to GET /api/portal/addon-charts/{name}/pods.
      properties:
        name:
          type: string
        pods:
          description: The pods that the addon controls, newest first.
          items:
            $ref: '#/components/schemas/Pod'
          type: array
      required:
      - name
      - pods
      type: object
    Preview:
      description: Preview is the response to POST /api/portal/addon-previews.
      properties:
        addon:
          $ref: '#/components/schemas/AddonChart'
          description: The addon as it would be after the change is stored and planned;
            its phase is Planned or PlanFailed. Its generation is the current one,
            or 0 for a new addon. Send it as the precondition when you apply the change.
        appliedClientSide:
          description: 'For a request with spec: true if the addon has only been applied
            client-side, which drops the nulls in a file.'
          type: boolean
        diff:
          description: The objects that would be created, updated or deleted. Empty
            if a values error or a guardrail blocks the plan.
          items:
            $ref: '#/components/schemas/ObjectDiff'
          type: array
        emptied:
          description: 'For a request with spec: the maps in its values for which
            a server-side apply can store null.'
          items:
            $ref: '#/components/schemas/EmptiedMap'
          type: array
        inherited:
          $ref: '#/components/schemas/Inherited'
          description: For a request with inherit. Omitted if it inherits nothing.
            The plan is that of the request as it was sent.
        pasted:
          $ref: '#/components/schemas/PastedResult'
          description: For a request with pasted. Omitted if the chart could not be
            loaded.
        undeclared:
          description: 'For a request with spec: what an apply keeps of the stored
            spec although its file omits it.'
          items:
            $ref: '#/components/schemas/UndeclaredFields'
          type: array
        valuesSecrets:
          description: The Secrets that secretRefs may reference, including those
            kept from a removed addon with the same name.
          items:
            $ref: '#/components/schemas/ValuesSecret'
          type: array
      required:
      - addon
      - diff
      type: object
    PreviewRequest:
      additionalProperties: false
      description: PreviewRequest is the body of POST /api/portal/addon-previews.
        Set exactly one of create, patch and spec.
      properties:
        annotations:
          additionalProperties:
            type: string
          description: Annotations to plan with, in addition to those of the addon.
          type: object
        archive:
          contentEncoding: base64
          description: The archive of a local chart that is not stored. It is deleted
            with the preview.
          type: string
        create:
          $ref: '#/components/schemas/CreateRequest'
          description: A request that would create or replace the addon.
        inherit:
          $ref: '#/components/schemas/Inherit'
          description: With create or patch, asks what the request inherits from kept
            data or from a first install that failed.
        name:
          description: The addon's name. Required with patch and spec.
          type: string
        pasted:
          $ref: '#/components/schemas/Pasted'
          description: With create or patch, asks to check a values file as the CLI
            does.
        patch:
          $ref: '#/components/schemas/PatchRequest'
          description: A request that would patch the addon. An empty patch previews
            the stored spec.
        spec:
          $ref: '#/components/schemas/ResourceSpec'
          description: The whole spec, as in a ZaentrumAddon file. The addon need
            not exist.
      type: object
    Problem:
      description: Problem is the body of every error.
      properties:
        code:
          description: A stable, machine-readable error code.
          type: string
        detail:
          type: string
        fieldMessages:
          additionalProperties:
            type: string
          description: What is wrong with each of fields, by its path. If it is omitted,
            detail applies to them.
          type: object
        fields:
          description: The paths of the request's fields to correct, if they are known.
          items:
            type: string
          type: array
        hint:
          description: How to fix the problem.
          type: string
        message:
          description: The same as detail. Set only by serve-api --compat=platform.
          type: string
        note:
          description: Why the feature is unavailable. Set only if code is "unavailable".
          type: string
        status:
          type: integer
        title:
          type: string
        trace:
          description: The request's trace id, which also appears in the server log.
          type: string
        type:
          description: about:blank
          type: string
        unknownEndpoint:
          description: Whether the server lacks the endpoint, rather than the object.
            Set only if code is "not-found".
          type: boolean
      required:
      - type
      - title
      - status
      - code
      type: object
    ProblemGroup:
      description: ProblemGroup stands for the problems of one kind and cause, and
        for those that they cause. Its summary names all of their objects, while its
        ID and object are those of the first.
      properties:
        affects:
          description: For a service, the addons that are bound to it.
          items:
            type: string
          type: array
        causedBy:
          description: The ID of the outage that explains this problem. Only that
            one is sent as a notification.
          type: string
        detail:
          description: The cause, from the object's status. Notifications omit it.
          type: string
        id:
          description: KIND/NAME, such as addon-degraded/notes. It is the same whenever
            the problem occurs.
          type: string
        ids:
          description: The ID of each problem. Every problem is in one group.
          items:
            type: string
          type: array
        impact:
          description: What people cannot do while the problem lasts. It quotes only
            names.
          type: string
        kind:
          type: string
        next:
          $ref: '#/components/schemas/NextStep'
        object:
          $ref: '#/components/schemas/ProblemObject'
        outage:
          description: Whether people cannot use an application, a service or the
            sign-in now.
          type: boolean
        reason:
          description: The fixed name of the cause, such as CrashLoopBackOff or WrongPassword.
          type: string
        severity:
          type: string
        silencedUntil:
          description: Set while the problem is silenced.
          format: date-time
          type: string
        since:
          description: When the problem began or, if its object does not record that,
            when the server first found it.
          format: date-time
          type: string
        summary:
          description: One sentence. Apart from the object's name, it quotes nothing.
          type: string
      required:
      - id
      - kind
      - severity
      - object
      - since
      - summary
      - next
      - ids
      type: object
    ProblemObject:
      description: ProblemObject is what a problem is about.
      properties:
        kind:
          description: One of addon, service, capability, template, registry, host,
            token and zae.
          type: string
        name:
          type: string
      required:
      - kind
      - name
      type: object
    PrunedService:
      description: PrunedService is what remains of a service that was deleted without
        its data. A new service of the same name takes it back.
      properties:
        advice:
          description: How to bring the service back.
          type: string
        datastores:
          description: The managed datastores that keep running, as KIND/NAME.
          items:
            type: string
          type: array
        deleteCommands:
          description: The shell commands that permanently delete the datastores,
            their keys and the remaining Secrets.
          items:
            type: string
          type: array
        service:
          description: The service, as KIND/NAME.
          type: string
        spec:
          $ref: '#/components/schemas/ServiceSpec'
          description: The recorded settings, from which a request to create the service
            starts.
        usedBy:
          description: The addons and services that still connect to it.
          items:
            type: string
          type: array
      required:
      - service
      - spec
      - advice
      - deleteCommands
      type: object
    Readiness:
      description: Readiness is the JSON response to GET /readyz. The status is 200
        if ready, otherwise 503.
      properties:
        checks:
          additionalProperties:
            $ref: '#/components/schemas/Check'
          description: The database, cluster and issuer checks. Only the database
            affects readiness.
          type: object
        development:
          description: Active settings that are meant for development only.
          items:
            type: string
          type: array
        ready:
          type: boolean
      required:
      - ready
      - checks
      type: object
    Recovery:
      description: Recovery is what a restore brings back of another installation,
        besides the addon.
      properties:
        commands:
          items:
            type: string
          type: array
        leftOut:
          description: LeftOut describes what the repository does not hold.
          items:
            type: string
          type: array
        secrets:
          description: Secrets lists the missing Secrets that the restore creates.
          items:
            type: string
          type: array
        skippedValues:
          description: SkippedValues lists the paths of its values that this installation
            sets differently, or that depend on the cluster.
          items:
            type: string
          type: array
        usersSavedAt:
          description: UsersSavedAt is when its users and blocks were last saved.
            It is unset if the repository has none.
          format: date-time
          type: string
        values:
          description: Values lists the paths of its values that this installation
            does not set, and Commands apply them after the restore.
          items:
            type: string
          type: array
      type: object
    ReleaseNote:
      description: ReleaseNote is an entry of a chart's artifacthub.io/changes annotation.
      properties:
        description:
          type: string
        kind:
          description: One of added, changed, deprecated, removed, fixed and security.
            Omitted if the chart specifies none of them.
          type: string
      required:
      - description
      type: object
    Removal:
      description: 'Removal is the response to GET /api/portal/addon-charts/{name}/removal:
        what deleting the addon would delete.'
      properties:
        deletedServices:
          description: 'The services, as KIND/NAME, that lose their data: bound ones
            that are being deleted, and those that were created for a temporary addon.
            If there is one, keepData is refused.'
          items:
            type: string
          type: array
        generation:
          description: Pass this to DELETE, so that it fails if the addon has changed.
          type: integer
        impact:
          $ref: '#/components/schemas/RemovalImpact'
          description: What the deletion does to the addon's data and values.
        incomplete:
          description: Whether the list of objects may be incomplete, because the
            addon has no usable plan.
          type: boolean
        name:
          type: string
        objects:
          description: The deployed objects, except PVCs.
          items:
            $ref: '#/components/schemas/ObjectRef'
          type: array
        pvcs:
          description: The PersistentVolumeClaims, whose data may be lost.
          items:
            type: string
          type: array
        rows:
          description: The registration rows, as kind/key.
          items:
            type: string
          type: array
        services:
          description: The services that the addon is bound to, and whose data is
            kept.
          items:
            $ref: '#/components/schemas/KeptService'
          type: array
        temporary:
          description: Whether the addon is temporary and has no annotation that keeps
            its data or values. If so, keepData and keepValues are refused.
          type: boolean
        uid:
          description: Pass this to DELETE, so that it fails if the addon was removed
            and added again.
          type: string
        valuesSecrets:
          description: The Secrets with secret inputs and generated values. They are
            not deleted if keepValues is set.
          items:
            type: string
          type: array
      required:
      - name
      - generation
      - objects
      - pvcs
      - valuesSecrets
      - rows
      type: object
    RemovalImpact:
      description: RemovalImpact is what deleting an addon does to its data and values.
      properties:
        generatedValues:
          description: The paths of the generated values that are deleted likewise.
            If this is empty and losesKeys is set, they are unknown.
          items:
            type: string
          type: array
        keepData:
          description: 'Whether the addon has the annotation zaentrum.io/keep-data,
            which makes keepData the default. The marks of a tool that prunes do not:
            they keep the data only if the resource is deleted without this API.'
          type: boolean
        keptAccess:
          description: 'When a new addon of this name inherits the access: always,
            withValues (if keepValues or keepData is set) or withData (if keepData
            is set). Omitted if it does not.'
          type: string
        keptPVCs:
          description: The PVCs that were kept earlier, and that the addon does not
            use. No removal deletes them.
          items:
            type: string
          type: array
        keptSecrets:
          description: The values Secrets that no removal deletes, such as those kept
            from an earlier addon of the same name, even if they are no longer in
            use. They include the addon's own while a PVC exists that a restore created
            as kept data, and the generated values if keysKeptFor is set. A new addon
            of this name inherits the values while one of them exists.
          items:
            type: string
          type: array
        keysKeptFor:
          description: The services, as KIND/NAME, for whose data the generated values
            and random keys stay. Unless keepValues or keepData is set, they are deleted
            with the last of those datastores.
          items:
            type: string
          type: array
        losesKeys:
          description: Whether stored data may depend on generated values. They are
            deleted unless keepValues or keepData is set.
          type: boolean
        losesVolumes:
          description: Whether the addon has, or may have, PVCs. They are deleted
            unless keepData is set.
          type: boolean
        secretInputs:
          description: The paths of the secret inputs that are deleted unless keepValues
            or keepData is set.
          items:
            type: string
          type: array
      required:
      - keepData
      - losesVolumes
      - losesKeys
      - secretInputs
      - generatedValues
      - keptSecrets
      type: object
    RepositoryHealth:
      description: RepositoryHealth is what is known about damage to the backup repository.
      properties:
        checkFailure:
          $ref: '#/components/schemas/TaskFailure'
          description: CheckFailure is set while checks cannot run.
        checkedAt:
          description: CheckedAt is when the last check ended, whatever its result.
          format: date-time
          type: string
        damagedAt:
          description: DamagedAt is when a task found damage. Only a check that reads
            all data clears it.
          format: date-time
          type: string
        error:
          description: Error describes the damage, or else why the last check could
            not run.
          type: string
        lostAt:
          description: LostAt is when the repository was found to be missing, or replaced
            by another at the same address. It stays until the repository returns
            or an admin accepts the loss.
          format: date-time
          type: string
        secretMissingAt:
          description: SecretMissingAt is when the repository's Secret, or the password
            in it, was found to be missing.
          format: date-time
          type: string
        syncError:
          type: string
        syncFailure:
          $ref: '#/components/schemas/TaskFailure'
          description: SyncFailure and SyncError are set while changes to the users,
            the installation's values or the removals are not saved.
        unappliedValues:
          description: UnappliedValues is the ID of a lost installation whose values
            a restore has recovered, until they are applied.
          type: string
      type: object
    RerunRequest:
      additionalProperties: false
      description: RerunRequest is the body of POST /api/portal/addon-charts/{name}/rerun.
      properties:
        job:
          type: string
      required:
      - job
      type: object
    Resource:
      description: 'Resource is the response to GET /api/portal/addon-charts/{name}/resource:
        the ZaentrumAddon without server-set fields, ready for kubectl apply.'
      properties:
        apiVersion:
          type: string
        kind:
          type: string
        metadata:
          $ref: '#/components/schemas/ResourceMeta'
        spec:
          $ref: '#/components/schemas/ResourceSpec'
      required:
      - apiVersion
      - kind
      - metadata
      - spec
      type: object
    ResourceMeta:
      description: ResourceMeta holds the name, the namespace and the keep-values
        and keep-data annotations, if set.
      properties:
        annotations:
          additionalProperties:
            type: string
          type: object
        name:
          type: string
        namespace:
          type: string
      required:
      - name
      - namespace
      type: object
    ResourceSpec:
      additionalProperties: false
      description: ResourceSpec is the spec of a ZaentrumAddon.
      properties:
        chart:
          $ref: '#/components/schemas/Chart'
        revisionHistoryLimit:
          description: The number of revisions to keep. Defaults to 10.
          type: integer
        route:
          $ref: '#/components/schemas/Route'
          description: How the addon is served. Omitted for a shared addon whose resource
            has no route.
        suspend:
          type: boolean
        temporary:
          description: Whether the addon is temporary. It cannot be changed.
          type: boolean
        values:
          type: object
        valuesFrom:
          items:
            $ref: '#/components/schemas/ValuesSource'
          type: array
      required:
      - chart
      type: object
    RestartAnswer:
      description: RestartAnswer is the response to a restart or rerun.
      properties:
        name:
          type: string
        requestedAt:
          description: The request has been applied once a component's restartedAt,
            or the Job's rerunAt, is at least this time.
          format: date-time
          type: string
        workloads:
          description: The names of the components, or the name of the Job.
          items:
            type: string
          type: array
      required:
      - name
      - workloads
      - requestedAt
      type: object
    RestartRequest:
      additionalProperties: false
      description: RestartRequest is the body of POST /api/portal/addon-charts/{name}/restart.
      properties:
        component:
          description: Defaults to all components.
          type: string
      type: object
    RestoreAlert:
      description: RestoreAlert is an alert in the plan of a restore.
      properties:
        alert:
          description: Alert is its title, such as Downgrade.
          type: string
        message:
          type: string
      required:
      - alert
      - message
      type: object
    RestorePlan:
      description: RestorePlan is what a restore does. Data is named as in Backup.Data.
      properties:
        alerts:
          description: Alerts are the consequences that the user must not miss.
          items:
            $ref: '#/components/schemas/RestoreAlert'
          type: array
        backup:
          $ref: '#/components/schemas/Backup'
        creates:
          description: Creates lists the data that does not exist now.
          items:
            type: string
          type: array
        dataOnly:
          description: DataOnly is true if the addon keeps its chart, values and secret
            inputs.
          type: boolean
        deletes:
          description: Deletes lists the PVCs that are backed up and then deleted,
            because the restored chart does not render them.
          items:
            type: string
          type: array
        deployedVersion:
          description: DeployedVersion is the addon's version before the restore.
            It is empty if the addon is not installed.
          type: string
        from:
          description: From is the other addon whose data is copied. Backup then has
            that addon's names, and the other fields this one's.
          type: string
        images:
          description: Images lists the images that change.
          items:
            $ref: '#/components/schemas/ImageChange'
          type: array
        inPlace:
          description: InPlace lists the data that is overwritten, because it cannot
            be restored beside the current data.
          items:
            type: string
          type: array
        keeps:
          description: Keeps lists the databases that keep their rows, because they
            have tables although the addon is not installed.
          items:
            type: string
          type: array
        lastHealthy:
          description: LastHealthy is the ID of the newest backup that was taken while
            the addon was healthy. It is empty if Backup was.
          type: string
        needs:
          description: Needs lists what is missing. Unless it is empty, the restore
            fails without changing anything.
          items:
            type: string
          type: array
        noSafetyBackup:
          description: NoSafetyBackup is true if the addon is temporary, so its data
            is replaced or deleted without a backup.
          type: boolean
        recovery:
          $ref: '#/components/schemas/Recovery'
          description: Recovery is set if another installation took the backup.
        replaces:
          description: Replaces lists the existing data that is backed up and then
            replaced.
          items:
            type: string
          type: array
        route:
          $ref: '#/components/schemas/Route'
          description: Route is the route of an addon that is not installed.
        secrets:
          description: Secrets names the secret inputs that differ from the backup's,
            and SecretsChoice is what the restore does with them. With From, they
            are the generated values instead.
          items:
            type: string
          type: array
        secretsChoice:
          type: string
        values:
          description: Values lists the paths of the plain values and the bindings
            that change.
          items:
            type: string
          type: array
      required:
      - backup
      type: object
    RestoreProgress:
      description: RestoreProgress is what a restore needs to continue after a failure.
      properties:
        aborted:
          description: Aborted is true once the restore has failed, and is returning
            to the previous state.
          type: boolean
        accepted:
          description: Accepted is true once the restored addon has been healthy,
            or an admin has accepted it.
          type: boolean
        failures:
          description: Failures counts the failures of the current phase, and LastError
            describes the last one.
          type: integer
        fits:
          description: Fits lists the PVCs that were measured to have room for the
            backup once their current files are deleted.
          items:
            type: string
          type: array
        foundEmpty:
          description: FoundEmpty is true once the databases that must be empty were
            checked for the last time, so a load may have begun.
          type: boolean
        lastError:
          type: string
        overwritten:
          description: Overwritten lists the data that may have been changed in place.
          items:
            type: string
          type: array
        partlySaved:
          items:
            type: string
          type: array
        recoverable:
          description: Recoverable lists the databases whose safety dump has loaded,
            and the PVCs that have room for their safety backup.
          items:
            type: string
          type: array
        started:
          description: Started is true once the addon may have run on the restored
            data.
          type: boolean
        unsaved:
          description: Unsaved and PartlySaved list the current data that spec.allowUnsaved
            has applied to.
          items:
            type: string
          type: array
        valuesStored:
          description: ValuesStored is true once the commands in plan.recovery can
            be run.
          type: boolean
      type: object
    RestoreRequest:
      additionalProperties: false
      description: RestoreRequest is the body of POST /api/portal/addon-backups/restore.
        At most one field selects the backup. The default is the newest one that was
        not taken before a restore.
      properties:
        addon:
          description: The addon need not be installed.
          type: string
        allowUnsaved:
          description: Continues even if the current data cannot be backed up completely.
          type: boolean
        backup:
          description: Selects the backup with this ID.
          type: string
        beforeUpgrade:
          description: Selects the backup from before the addon's last upgrade.
          type: boolean
        dataOnly:
          description: Restores only the files, databases and generated values of
            an installed addon, and runs its Jobs again.
          type: boolean
        from:
          description: Copies the data from a backup of this other addon, which has
            the same chart and is not changed. It implies dataOnly, and cannot be
            combined with beforeUpgrade, revision or shared. An API token must cover
            both addons.
          type: string
        inPlace:
          description: Deletes the current data first, for volumes that have no room
            for two copies.
          type: boolean
        keepSecrets:
          description: Keeps an installed addon's secret inputs if true, and restores
            the backup's if false. With from, it decides about the generated values
            instead. It is required if they differ, which the plan shows as the secretsChoice
            Undecided.
          type: boolean
        origin:
          description: Selects the newest backup of this installation, or of the addon
            whose UID starts with these 8 digits.
          type: string
        revision:
          description: Selects the newest backup of this revision.
          type: integer
        shared:
          description: Databases that the restore of another addon fills, such as
            postgres/main.
          items:
            type: string
          type: array
      required:
      - addon
      type: object
    RetainedDatabase:
      description: RetainedDatabase is a replaced database that no backup is known
        to hold.
      properties:
        name:
          description: Name is the database's name on that service's server.
          type: string
        service:
          description: Service is named as in Backup.Data.
          type: string
        since:
          format: date-time
          type: string
      required:
      - service
      - name
      - since
      type: object
    Rollback:
      description: Rollback is the response to GET /api/portal/addon-charts/{name}/rollback.
      properties:
        keepSecrets:
          $ref: '#/components/schemas/RollbackChoice'
          description: 'The same rollback with the current secret inputs and bindings.
            Omitted unless there is a choice: the patch changes them, and something
            else too.'
        name:
          type: string
        notes:
          description: Notes on the parts of the revision that cannot be restored.
          items:
            type: string
          type: array
        patch:
          $ref: '#/components/schemas/PatchRequest'
          description: The patch that restores the revision and suspends the addon.
            Preview it, or send it and install the plan.
        target:
          $ref: '#/components/schemas/Install'
          description: The revision to restore.
        unchanged:
          description: Whether the patch leaves the chart, values and valuesFrom as
            they are.
          type: boolean
      required:
      - name
      - target
      - patch
      - notes
      type: object
    RollbackChoice:
      description: RollbackChoice is an alternative to the patch and the notes of
        a rollback.
      properties:
        notes:
          items:
            type: string
          type: array
        outdated:
          description: Whether the current secrets are older than the revision's,
            because a rollback restored them. If so, do not preselect this choice.
          type: boolean
        patch:
          $ref: '#/components/schemas/PatchRequest'
      required:
      - patch
      - notes
      type: object
    Route:
      additionalProperties: false
      description: Route is how users and other pods reach an addon.
      properties:
        access:
          description: 'Access is who may use the addon: any signed-in user (the default),
            users with one of Roles, or anyone. If it is omitted, deployed roles stay
            in force.'
          type: string
        clients:
          description: Clients are the application's own clients at the identity provider.
            Their tokens reach it unchanged, and identify no user to zae. The tokens
            of zae's clients never do.
          items:
            type: string
          type: array
        groups:
          description: Groups limits the user's groups and roles that the addon learns
            to these and Roles. A final * matches any text. It does not limit who
            may use the addon, so Access must be set when Groups is first set.
          items:
            type: string
          type: array
        mode:
          description: Mode is Isolated for a host of its own behind zae's sign-in,
            or Shared for a path on the portal's origin.
          type: string
        oidcCallbacks:
          description: 'OIDCCallbacks turn on the addon''s OpenID Connect issuer.
            Each is a redirect URI: a path on the addon''s host, or a URI with a native
            application''s own scheme.'
          items:
            type: string
          type: array
        passThrough:
          description: PassThrough lets every request reach an application that checks
            its own clients. Access still decides who gets an identity from zae.
          type: boolean
        passwords:
          description: Passwords lets admitted users create passwords for clients
            that cannot follow a browser's sign-in, such as Git.
          type: boolean
        peers:
          description: Peers may connect to the addon's pods, in addition to zae's
            API server and the addon's own pods. They bypass the sign-in and can claim
            to be any user.
          items:
            $ref: '#/components/schemas/Peer'
          type: array
        publicPaths:
          description: PublicPaths need no sign-in, and neither do the paths below
            them. Use them for the application's own API clients.
          items:
            type: string
          type: array
        roles:
          description: 'Roles are the roles or groups, as in the token''s role claim,
            of which a user needs one. With the access Public, they guard SignInPaths:
            deployed roles then stay in force if the field is omitted, and an empty
            list lifts them.'
          items:
            type: string
          type: array
        signInPaths:
          description: SignInPaths and the paths below them need a sign-in, even if
            Access or PublicPaths make them public.
          items:
            type: string
          type: array
        userHeader:
          description: UserHeader also carries the user's name, for an application
            that cannot read Remote-User. Clients cannot set it.
          type: string
      required:
      - mode
      type: object
    RouteStatus:
      description: RouteStatus is a planned or deployed route.
      properties:
        access:
          description: 'Access is who may use the addon: any signed-in user (the default),
            users with one of Roles, or anyone. If it is omitted, deployed roles stay
            in force.'
          type: string
        clientSecretHash:
          description: ClientSecretHash is the SHA-256 hash of the deployed OpenID
            Connect client's random secret.
          type: string
        clients:
          description: Clients are the application's own clients at the identity provider.
            Their tokens reach it unchanged, and identify no user to zae. The tokens
            of zae's clients never do.
          items:
            type: string
          type: array
        groups:
          description: Groups limits the user's groups and roles that the addon learns
            to these and Roles. A final * matches any text. It does not limit who
            may use the addon, so Access must be set when Groups is first set.
          items:
            type: string
          type: array
        mode:
          description: Mode is Isolated for a host of its own behind zae's sign-in,
            or Shared for a path on the portal's origin.
          type: string
        oidcCallbacks:
          description: 'OIDCCallbacks turn on the addon''s OpenID Connect issuer.
            Each is a redirect URI: a path on the addon''s host, or a URI with a native
            application''s own scheme.'
          items:
            type: string
          type: array
        passThrough:
          description: PassThrough lets every request reach an application that checks
            its own clients. Access still decides who gets an identity from zae.
          type: boolean
        passwords:
          description: Passwords lets admitted users create passwords for clients
            that cannot follow a browser's sign-in, such as Git.
          type: boolean
        peers:
          description: Peers may connect to the addon's pods, in addition to zae's
            API server and the addon's own pods. They bypass the sign-in and can claim
            to be any user.
          items:
            $ref: '#/components/schemas/Peer'
          type: array
        public:
          description: Public is set only in an addon's status.route, for a public
            addon with roles, whose access is stored as Roles there. An earlier release
            ignores the roles of a public addon, and would admit every user to its
            sign-in paths.
          type: boolean
        publicPaths:
          description: PublicPaths need no sign-in, and neither do the paths below
            them. Use them for the application's own API clients.
          items:
            type: string
          type: array
        roles:
          description: 'Roles are the roles or groups, as in the token''s role claim,
            of which a user needs one. With the access Public, they guard SignInPaths:
            deployed roles then stay in force if the field is omitted, and an empty
            list lifts them.'
          items:
            type: string
          type: array
        signInPaths:
          description: SignInPaths and the paths below them need a sign-in, even if
            Access or PublicPaths make them public.
          items:
            type: string
          type: array
        url:
          description: URL is the origin of an isolated addon, such as https://notes.apps.example.org.
          type: string
        userHeader:
          description: UserHeader also carries the user's name, for an application
            that cannot read Remote-User. Clients cannot set it.
          type: string
      required:
      - mode
      type: object
    ScheduledJob:
      description: ScheduledJob is a Job that runs on a schedule. Its runs do not
        affect the addon's phase or conditions.
      properties:
        cronJobUID:
          description: CronJobUID identifies the CronJob that controls the runs.
          type: string
        failedRun:
          $ref: '#/components/schemas/JobRun'
          description: FailedRun is the newest run that failed or cannot start. It
            is cleared when a run succeeds.
        lastRun:
          $ref: '#/components/schemas/JobRun'
          description: LastRun is the newest run, which may not have finished. Its
            name is that of the Job that the CronJob created.
        name:
          description: Name is the name of the Job in the chart.
          type: string
        nextRunTime:
          description: NextRunTime is when the next run is due. It is in the past
            while that run has to wait.
          format: date-time
          type: string
        rerunAt:
          description: RerunAt is the time of the last rerun request that was applied.
          format: date-time
          type: string
        schedule:
          description: Schedule is a cron expression.
          type: string
        suspendedFor:
          description: SuspendedFor is set while no scheduled run starts. A run that
            becomes due meanwhile starts afterwards.
          type: string
        timeZone:
          description: TimeZone is the time zone of the schedule.
          type: string
      required:
      - name
      - schedule
      - timeZone
      type: object
    SecretRef:
      additionalProperties: false
      description: SecretRef references the Secret key that holds a secret input.
      properties:
        key:
          description: Defaults to the input's dotted path.
          type: string
        name:
          type: string
      required:
      - name
      type: object
    Service:
      description: Service is a platform service.
      properties:
        generation:
          type: integer
        kind:
          description: One of postgres, clickhouse, redis, meilisearch, gateway or
            chatui.
          type: string
        name:
          type: string
        spec:
          $ref: '#/components/schemas/ServiceSpec'
          description: The resource's spec, without managed.overrides.
        status:
          $ref: '#/components/schemas/ServiceStatus'
          description: The resource's status. The phase is Progressing or Deleting
            until the controller has observed the latest change.
        summary:
          $ref: '#/components/schemas/ServiceSummary'
      required:
      - kind
      - name
      - generation
      - spec
      - status
      type: object
    ServiceAddonBackup:
      description: ServiceAddonBackup is a backup of an addon that includes a service's
        data.
      properties:
        addon:
          type: string
        time:
          format: date-time
          type: string
      required:
      - addon
      - time
      type: object
    ServiceAdoption:
      description: Adoption keeps zae from taking the place of an operator that is
        being reinstalled.
      properties:
        missingSince:
          description: MissingSince is when the operator was found to be absent.
          format: date-time
          type: string
      type: object
    ServiceApplied:
      description: Applied records the datastore that the connection Secret points
        to, and everything that must be cleaned up. Objects are recorded before they
        are created, so a crash cannot leak any.
      properties:
        capabilities:
          description: Capabilities are the operators that this service has requested
            and not yet released.
          items:
            type: string
          type: array
        expiredLossIDs:
          description: ExpiredLossIDs are the values of spec.acceptDataLoss whose
            migration has ended. They release no later migration.
          items:
            type: string
          type: array
        mode:
          type: string
        objects:
          description: Objects are the objects that the spec needs, in creation order.
          items:
            $ref: '#/components/schemas/ServiceObjectReference'
          type: array
        orphans:
          description: Orphans are objects of an earlier spec that have yet to be
            deleted or, with the Retain policy, handed over to the user.
          items:
            $ref: '#/components/schemas/ServiceObjectReference'
          type: array
        previous:
          description: Previous is the datastore, as KIND/NAME, that the connection
            Secret pointed to before an unfinished migration.
          type: string
        ref:
          description: Ref is the third-party operator's custom resource, the Helm
            release or the external Secret, as KIND/NAME.
          type: string
        references:
          additionalProperties:
            type: string
          description: References maps each referenced service to the revision of
            its connection that is in use.
          type: object
        restricted:
          description: Restricted is the adopted datastore, as KIND/NAME, for which
            the service was created with managed.consumersOnly.
          type: string
        takenOver:
          description: TakenOver lists the datastores, as KIND/NAME, that zae created
            and the user now manages, for example after a helm upgrade. They are never
            deleted, and neither are the objects that they need.
          items:
            type: string
          type: array
        type:
          type: string
      type: object
    ServiceArchivePosition:
      description: ArchivePosition is a record in the WAL of an archive.
      properties:
        backup:
          description: Backup is the ID of a base backup that precedes the record.
          type: string
        lsn:
          type: string
        timeline:
          type: integer
      required:
      - backup
      - timeline
      - lsn
      type: object
    ServiceArchiveSpec:
      description: ArchiveSpec holds what is needed to restore from an archive.
      properties:
        cluster:
          description: Cluster is the name of its CloudNativePG Cluster.
          type: string
        database:
          $ref: '#/components/schemas/ServiceDatabase'
        destination:
          description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each archive
            is a directory in it, so services can share it.
          type: string
        endpoint:
          description: Endpoint is the URL of the S3 server. The default is Amazon
            S3.
          type: string
        secretName:
          description: SecretName names a Secret in the same namespace with the keys
            AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and optionally AWS_REGION,
            AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
          type: string
        service:
          description: Service is the name of the PostgresCluster that was backed
            up.
          type: string
        storage:
          description: Storage is the size of the database's volume.
          type: string
        version:
          description: Version is the PostgreSQL version. A restore needs the same
            major version.
          type: string
      required:
      - destination
      - secretName
      - service
      - cluster
      type: object
    ServiceArchiveStatus:
      description: ArchiveStatus describes the content of an archive, as last observed.
      properties:
        backups:
          description: Backups are the latest 100 backups, newest first.
          items:
            $ref: '#/components/schemas/ServiceBackupRun'
          type: array
        closedAt:
          description: ClosedAt is when the database stopped writing to the archive.
          format: date-time
          type: string
        firstRecoverableAt:
          description: FirstRecoverableAt is the earliest point in time that can be
            restored.
          format: date-time
          type: string
        lastSuccessfulAt:
          description: LastSuccessfulAt is when the latest successful backup finished.
          format: date-time
          type: string
        lastWAL:
          description: LastWAL is the last WAL file that zae has seen in the archive.
            A restore fails if the archive ends before it.
          type: string
        manifest:
          description: Manifest is a checksum of what was last written to the file
            zae.json in the archive.
          type: string
      type: object
    ServiceBackup:
      description: Backup configures the backups of a managed PostgreSQL database.
      properties:
        destination:
          description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each archive
            is a directory in it, so services can share it.
          type: string
        endpoint:
          description: Endpoint is the URL of the S3 server. The default is Amazon
            S3.
          type: string
        retention:
          description: Retention is how far back the database can be restored, in
            days (d), weeks (w) or months (m).
          type: string
        schedule:
          description: Schedule is a cron expression with five fields, in UTC.
          type: string
        secretName:
          description: SecretName names a Secret in the same namespace with the keys
            AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and optionally AWS_REGION,
            AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
          type: string
      required:
      - destination
      - secretName
      type: object
    ServiceBackupRun:
      description: BackupRun is one attempt to take a base backup.
      properties:
        completedAt:
          format: date-time
          type: string
        message:
          description: Message is the cause of a failure.
          type: string
        name:
          type: string
        phase:
          type: string
        startedAt:
          format: date-time
          type: string
      required:
      - name
      - phase
      - startedAt
      type: object
    ServiceBackupStatus:
      description: BackupStatus describes the archive that a service writes to.
      properties:
        archive:
          description: Archive names the PostgresArchive.
          type: string
        dueAt:
          description: DueAt is the first scheduled time that no successful backup
            has followed.
          format: date-time
          type: string
        firstRecoverableAt:
          description: FirstRecoverableAt is the earliest point in time that can be
            restored.
          format: date-time
          type: string
        lastSuccessfulAt:
          description: LastSuccessfulAt is when the latest successful backup finished.
          format: date-time
          type: string
        request:
          description: Request is the last value of the annotation zaentrum.io/backup-request
            for which a backup was started.
          type: string
      required:
      - archive
      type: object
    ServiceChange:
      description: ServiceChange is the response to creating, updating or deleting
        a service, and to a dry run of these.
      properties:
        confirm:
          description: Pass this as the confirm parameter to apply the plan of a dry
            run.
          type: string
        fields:
          description: The spec fields that change, sorted by path. Empty for a deletion.
          items:
            $ref: '#/components/schemas/FieldChange'
          type: array
        plan:
          $ref: '#/components/schemas/ServicePlan'
        service:
          $ref: '#/components/schemas/Service'
          description: The service after the change, or before its deletion.
      required:
      - service
      - plan
      - fields
      - confirm
      type: object
    ServiceClaimResult:
      description: ClaimResult is the result of the last request to claim or hand
        over the release.
      properties:
        error:
          description: Error is empty if the request succeeded.
          type: string
        request:
          description: Request is the value of the zaentrum.io/claim or zaentrum.io/hand-over
            annotation.
          type: string
      required:
      - request
      type: object
    ServiceController:
      description: Controller is the workload that runs an operator.
      properties:
        image:
          type: string
        kind:
          type: string
        name:
          type: string
        namespace:
          type: string
      required:
      - namespace
      - kind
      - name
      type: object
    ServiceCopyStatus:
      description: CopyStatus is the state of a data copy. Each phase is recorded
        before it has any effect.
      properties:
        attempt:
          description: Attempt is the value of spec.copyAttempt that started the copy.
          type: integer
        cluster:
          description: Cluster names the CloudNativePG Cluster whose image provides
            pg_dump.
          type: string
        id:
          description: ID identifies this attempt in the names of its Jobs.
          type: string
        message:
          description: Message is the cause of a failure.
          type: string
        phase:
          description: Phase is Checking, Stopping, Copying, Switching or Failed.
          type: string
        since:
          description: Since is when the phase began.
          format: date-time
          type: string
        sourceRevision:
          description: SourceRevision is the revision of the connection Secret that
            leads to the old datastore.
          type: string
        target:
          $ref: '#/components/schemas/ServiceTarget'
          description: Target is the datastore that receives the data.
      required:
      - id
      - phase
      - since
      - target
      - sourceRevision
      - cluster
      type: object
    ServiceDatabase:
      description: Database identifies a PostgreSQL database, and holds what it takes
        to recover it.
      properties:
        collate:
          type: string
        ctype:
          type: string
        encoding:
          type: string
        icuRules:
          type: string
        image:
          description: Image is set if managed.overrides selects the image.
          type: string
        name:
          type: string
        owner:
          type: string
        parameters:
          additionalProperties:
            type: string
          description: Parameters are the overridden settings that recovery must not
            lower, such as max_connections.
          type: object
        provider:
          description: Provider is icu or builtin. It is empty for libc.
          type: string
        providerLocale:
          description: ProviderLocale is the locale of that provider, such as de-DE.
          type: string
        systemID:
          description: SystemID is the server's system identifier, which a restore
            preserves.
          type: string
      required:
      - name
      - owner
      type: object
    ServiceDatastore:
      description: Datastore describes a datastore and who owns it.
      properties:
        chartVersion:
          description: ChartVersion is set if the datastore is a Helm release.
          type: string
        database:
          $ref: '#/components/schemas/ServiceDatabase'
          description: Database describes a managed PostgreSQL database when it was
            last ready, and DatabaseUID is the UID of its Cluster.
        databaseUID:
          type: string
        disconnectedReplica:
          $ref: '#/components/schemas/ServiceDisconnectedReplica'
          description: DisconnectedReplica is a running replica of a managed PostgreSQL
            that does not stream from its ready primary.
        lostAt:
          description: LostAt is when zae found that the published datastore no longer
            exists.
          format: date-time
          type: string
        mode:
          type: string
        objectUID:
          type: string
        provenance:
          description: Provenance is owned, adopted or external.
          type: string
        ref:
          description: Ref is the third-party operator's custom resource, the Helm
            release or the external Secret, as KIND/NAME.
          type: string
        replication:
          $ref: '#/components/schemas/ServiceReplication'
          description: Replication records which instances of a managed PostgreSQL
            have its latest writes.
        storage:
          $ref: '#/components/schemas/ServiceVolumes'
          description: Storage describes the existing volumes of a managed datastore.
        type:
          type: string
        version:
          description: Version is the version that the datastore ran when it was last
            ready.
          type: string
      type: object
    ServiceDisconnectedReplica:
      description: DisconnectedReplica is a PostgreSQL instance that does not stream
        from the primary.
      properties:
        name:
          description: Name is that of the instance's pod.
          type: string
        since:
          description: Since is when zae first found it disconnected.
          format: date-time
          type: string
      required:
      - name
      - since
      type: object
    ServiceExternal:
      description: External describes a datastore that runs elsewhere.
      properties:
        secretName:
          description: SecretName names a Secret in the same namespace that has the
            key uri. zae never modifies the Secret.
          type: string
      required:
      - secretName
      type: object
    ServiceFormerPrimary:
      description: FormerPrimary is a PostgreSQL instance whose volume may have writes
        that the current primary lacks.
      properties:
        name:
          description: Name is that of the instance's pod and PVC.
          type: string
        overdue:
          description: Overdue is set once it has not streamed for a minute.
          type: boolean
        pvcUID:
          description: PVCUID identifies the PVC, because instance names are reused.
          type: string
        since:
          description: Since is when zae found it replaced.
          format: date-time
          type: string
      required:
      - name
      - pvcUID
      - since
      type: object
    ServiceList:
      description: ServiceList is the response to GET /api/portal/services.
      properties:
        kept:
          description: The services that were pruned, and have left data or consumers
            behind.
          items:
            $ref: '#/components/schemas/PrunedService'
          type: array
        services:
          description: Grouped by kind and sorted by name.
          items:
            $ref: '#/components/schemas/Service'
          type: array
      required:
      - services
      type: object
    ServiceLocalReference:
      description: LocalReference names an object in the same namespace.
      properties:
        name:
          type: string
      required:
      - name
      type: object
    ServiceManaged:
      description: Managed configures the objects that zae creates.
      properties:
        consumersOnly:
          description: ConsumersOnly adds a NetworkPolicy to a PostgreSQL or Redis
            that admits only its consumers, its operator and zae. In adopt mode, it
            applies only to the datastore that the service was created with.
          type: boolean
        cpu:
          description: CPU is the CPU limit of each PostgreSQL or Redis instance.
            By default there is none.
          type: string
        extensions:
          description: Extensions are created in a PostgreSQL database. Only permitted
            ones are accepted. Removing one does not drop it.
          items:
            type: string
          type: array
        instances:
          description: Instances is the number of replicas. The default is 1, or 2
            for Redis replication.
          type: integer
        locale:
          description: 'Locale is the locale of a new PostgreSQL database: a language
            tag for ICU, such as de-DE, or a locale of the image, such as C or de_DE.UTF-8.
            The default is C.UTF-8, or that of the database that is copied.'
          type: string
        memory:
          description: Memory is the memory limit of each PostgreSQL or Redis instance.
            The default for a new datastore is 2Gi.
          type: string
        name:
          description: Name replaces the service's name in the names of the objects.
            Changing it replaces the datastore.
          type: string
        overrides:
          description: Overrides is merged into the spec of the third-party operator's
            custom resource, or into the chart's values. It must not contain credentials.
          type: object
        storage:
          description: Storage is the volume size per instance. The default is 1Gi.
          type: string
        storageClass:
          description: StorageClass defaults to the cluster's default class.
          type: string
        version:
          description: Version is the version of the datastore, such as 7.2.11. If
            it is not set, a running datastore keeps its version.
          type: string
      type: object
    ServiceObjectReference:
      description: ObjectReference identifies an object in the service's namespace.
        A Helm release has the kind HelmRelease.
      properties:
        kind:
          type: string
        name:
          type: string
        uid:
          type: string
      required:
      - kind
      - name
      type: object
    ServicePlan:
      description: Plan is the predicted effect of a change.
      properties:
        blockedBy:
          description: BlockedBy lists the consumers that prevent a deletion.
          items:
            type: string
          type: array
        data:
          description: Data names the objects, as KIND/NAME, whose data the change
            permanently deletes.
          items:
            type: string
          type: array
        dataLossID:
          description: DataLossID is set if a change other than a deletion deletes
            data that it does not copy. Confirming the plan stores it in spec.acceptDataLoss.
          type: string
        deletesData:
          type: boolean
        effects:
          description: Effects lists everything that changes, starting with deleted
            data and changed access.
          items:
            $ref: '#/components/schemas/Effect'
          type: array
        protected:
          description: Protected is true if deletion protection refuses the change.
          type: boolean
        steps:
          description: Steps are in execution order. There are none if the spec is
            unchanged.
          items:
            $ref: '#/components/schemas/ServiceStep'
          type: array
        warnings:
          description: Warnings includes those that are also effects, with the same
            message.
          items:
            type: string
          type: array
      required:
      - steps
      - deletesData
      type: object
    ServiceReplication:
      description: Replication is the last known state of a PostgreSQL with replicas.
        It is kept through failovers and failed queries.
      properties:
        formerPrimaries:
          description: FormerPrimaries were replaced by a replica that was not known
            to stream, and have not streamed since.
          items:
            $ref: '#/components/schemas/ServiceFormerPrimary'
          type: array
        primary:
          description: Primary is the name of the primary instance.
          type: string
        streaming:
          description: Streaming lists the replicas that streamed from that primary
            when it last answered.
          items:
            type: string
          type: array
      required:
      - primary
      type: object
    ServiceRestore:
      description: Restore selects the archive and the point in time that a new database
        starts from.
      properties:
        archive:
          description: Archive is the name of the archive's directory in the destination.
          type: string
        database:
          description: Database is the database to publish. It is only needed if the
            archive does not record it, and then defaults to app.
          type: string
        destination:
          description: Destination is s3://BUCKET or s3://BUCKET/PATH. Each archive
            is a directory in it, so services can share it.
          type: string
        endpoint:
          description: Endpoint is the URL of the S3 server. The default is Amazon
            S3.
          type: string
        owner:
          description: Owner is the owner of that database. The default is the database's
            name.
          type: string
        secretName:
          description: SecretName names a Secret in the same namespace with the keys
            AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and optionally AWS_REGION,
            AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
          type: string
        time:
          description: Time is the point in time to restore, in RFC 3339 format. The
            default is the end of the archive.
          type: string
      required:
      - destination
      - secretName
      - archive
      type: object
    ServiceRestoreStatus:
      description: RestoreStatus records the restore that a service was created with.
      properties:
        archive:
          type: string
        completedAt:
          format: date-time
          type: string
        database:
          $ref: '#/components/schemas/ServiceDatabase'
        end:
          $ref: '#/components/schemas/ServiceArchivePosition'
          description: End is the end of the archive, which a restore of the latest
            state must reach.
        reached:
          description: Reached is the requested time, or else the time of the last
            restored commit or base backup. It is empty if it is unknown.
          type: string
        storage:
          type: string
        time:
          type: string
        version:
          description: Version, Storage and Database describe the source, as far as
            the archive records it.
          type: string
      required:
      - archive
      type: object
    ServiceSettings:
      description: ServiceSettings configures a service that is created for one addon.
      properties:
        consumersOnly:
          description: ConsumersOnly keeps other pods from connecting. A chart cannot
            turn it off.
          type: boolean
        extensions:
          description: Extensions are the PostgreSQL extensions that the chart needs.
          items:
            type: string
          type: array
        locale:
          description: Locale is the PostgreSQL locale that the chart needs.
          type: string
      type: object
    ServiceSpec:
      description: ServiceSpec is the union of the specs of all kinds.
      properties:
        acceptDataLoss:
          type: string
        adopt:
          $ref: '#/components/schemas/ServiceLocalReference'
        backup:
          $ref: '#/components/schemas/ServiceBackup'
        copyAttempt:
          type: integer
        copyData:
          type: boolean
        deletionPolicy:
          type: string
        deletionProtection:
          type: boolean
        external:
          $ref: '#/components/schemas/ServiceExternal'
        gatewayRef:
          $ref: '#/components/schemas/ServiceLocalReference'
        managed:
          $ref: '#/components/schemas/ServiceManaged'
        meilisearchRef:
          $ref: '#/components/schemas/ServiceLocalReference'
        mode:
          type: string
        passwordRevision:
          type: integer
        postgresRef:
          $ref: '#/components/schemas/ServiceLocalReference'
        restore:
          $ref: '#/components/schemas/ServiceRestore'
        skipVerify:
          type: boolean
        temporaryAddon:
          type: string
        type:
          type: string
      type: object
    ServiceStatus:
      description: ServiceStatus is the observed state of a service.
      properties:
        address:
          description: Address is the HOST:PORT in the connection Secret. It is not
            set for an external datastore, whose URI is secret.
          type: string
        applied:
          $ref: '#/components/schemas/ServiceApplied'
        backup:
          $ref: '#/components/schemas/ServiceBackupStatus'
          description: Backup is set while backups are enabled. The condition BackedUp
            reports any failure.
        binding:
          $ref: '#/components/schemas/ServiceLocalReference'
          description: Binding names the connection Secret. The name is the same in
            every mode.
        capabilities:
          description: Capabilities are the operators that the service needs, in install
            order.
          items:
            $ref: '#/components/schemas/CapabilityState'
          type: array
        conditions:
          items:
            $ref: '#/components/schemas/Condition'
          type: array
        copy:
          $ref: '#/components/schemas/ServiceCopyStatus'
          description: Copy is set while a migration copies data, and after the copy
            has failed.
        dataLossID:
          description: DataLossID is the value of spec.acceptDataLoss with which a
            held service continues.
          type: string
        databaseName:
          description: DatabaseName is the database at that address, if the datastore
            has databases.
          type: string
        datastore:
          $ref: '#/components/schemas/ServiceDatastore'
          description: Datastore is the datastore that the spec selects.
        message:
          description: Message is a one-line, human-readable summary.
          type: string
        observedGeneration:
          type: integer
        passwordRevision:
          description: PasswordRevision is the last spec.passwordRevision that the
            controller has handled. The condition PasswordRotated has the result.
          type: integer
        phase:
          type: string
        restore:
          $ref: '#/components/schemas/ServiceRestoreStatus'
        takeBackPending:
          description: TakeBackPending is true until the service has been Ready on
            the data that it took back. Until then, deleting the resource keeps that
            data again, unless the deletion is confirmed.
          type: boolean
        takenBack:
          description: TakenBack is true if the service has taken over the datastore
            and consumers of a pruned service of the same name.
          type: boolean
        temporary:
          description: Temporary is Claimed once the addon in spec.temporaryAddon
            exists, and Released if the service no longer depends on it.
          type: string
        usedBy:
          description: UsedBy lists the addons and services that block deletion, such
            as addon/notes or gateway/llm.
          items:
            type: string
          type: array
      type: object
    ServiceStep:
      description: Step is the effect of a change on one object or operator.
      properties:
        action:
          type: string
        deletesData:
          type: boolean
        detail:
          type: string
        implied:
          description: 'Implied marks a step that needs no row: it changes nothing,
            or another step or an alert states it.'
          type: boolean
        kind:
          type: string
        label:
          description: Label is shown in place of the kind and name.
          type: string
        name:
          type: string
      required:
      - action
      - kind
      - name
      type: object
    ServiceSummary:
      description: ServiceSummary describes a service for people. Its wording may
        change.
      properties:
        addonBackup:
          $ref: '#/components/schemas/ServiceAddonBackup'
          description: The latest backup of a bound addon that includes the service's
            data.
        controllerProblem:
          description: Set if no controller acts on the service, so that its status
            may be out of date.
          type: string
        deletion:
          description: What deleting the service does to its data.
          type: string
        engine:
          description: The product and, if known, its version, such as PostgreSQL
            18.1.
          type: string
        patchedVersion:
          description: The version with the security fixes that the engine lacks.
            Set only while the service is Ready.
          type: string
        server:
          description: The datastore, and who manages it.
          type: string
        size:
          description: The size of each instance's volume.
          type: string
        state:
          description: The phase, or Degraded or Unavailable instead of Progressing
            if the service has stopped working.
          type: string
        toBeDeleted:
          description: The objects that an unfinished migration will delete.
          items:
            type: string
          type: array
      required:
      - state
      - engine
      type: object
    ServiceTarget:
      description: Target identifies a datastore. A change of target is a migration.
      properties:
        mode:
          type: string
        ref:
          description: Ref is the third-party operator's custom resource, the Helm
            release or the external Secret, as KIND/NAME.
          type: string
        type:
          type: string
      type: object
    ServiceVolumes:
      description: Volumes describes the data volumes of a datastore.
      properties:
        class:
          type: string
        expandable:
          description: Expandable reports whether the storage class allows volumes
            to grow.
          type: boolean
        size:
          description: Size is the size that the smallest volume requests.
          type: string
      required:
      - size
      type: object
    SessionLink:
      description: SessionLink is the response to POST /api/portal/sessions.
      properties:
        url:
          description: A URL on the addon's host that starts the session. It works
            once, for a minute, and only in the same browser.
          type: string
      required:
      - url
      type: object
    SessionRequest:
      additionalProperties: false
      description: SessionRequest is the body of POST /api/portal/sessions. An addon's
        host passes these values to the settings page.
      properties:
        addon:
          description: The name of an isolated addon.
          type: string
        browser:
          description: A random ID that the page keeps for this browser. Other users'
            sessions with the same ID end.
          type: string
        challenge:
          description: Identifies the browser that started the sign-in.
          type: string
        to:
          description: The path and query to return to. Defaults to /.
          type: string
      required:
      - addon
      - challenge
      type: object
    SessionsEnded:
      description: SessionsEnded is the response to DELETE /api/portal/sessions.
      properties:
        accessEnded:
          $ref: '#/components/schemas/AccessEnded'
          description: Set after an admin's sign-out.
        ended:
          description: The number of sessions that were ended.
          type: integer
        remaining:
          description: Describes the access that survives an admin's sign-out.
          items:
            type: string
          type: array
        signIns:
          description: The number of sign-ins that were ended.
          type: integer
      required:
      - ended
      type: object
    Setup:
      description: 'Setup is the response to GET /api/portal/addons/{name}/setup:
        the steps needed before the addon can be used.'
      properties:
        name:
          type: string
        note:
          description: Why the state is unknown.
          type: string
        sections:
          description: The sections declared in the manifest, in order. If it declares
            none, those that the addon reports.
          items:
            $ref: '#/components/schemas/SetupSection'
          type: array
        state:
          description: 'The overall state reported by the addon: ready, degraded,
            needs-setup or unknown.'
          type: string
      required:
      - name
      - state
      - sections
      type: object
    SetupSection:
      description: SetupSection is one entry of the checklist.
      properties:
        description:
          type: string
        key:
          type: string
        required:
          type: boolean
        state:
          type: string
        summary:
          description: Plain text from the addon, at most 300 characters.
          type: string
        target:
          description: The page for completing this section, as a path on the portal's
            origin.
          type: string
        title:
          type: string
      required:
      - key
      - title
      - required
      - target
      - state
      type: object
    SharedData:
      description: SharedData is data that several addons use.
      properties:
        databases:
          description: Databases are named as in Backup.Data.
          items:
            type: string
          type: array
      required:
      - databases
      type: object
    SignIn:
      description: SignIn is the sign-in of one browser or CLI.
      properties:
        current:
          description: Whether it sent this request.
          type: boolean
        device:
          description: The program and operating system, as the device reported them.
          type: string
        expiresAt:
          description: Absent if the provider decides how long the sign-in lasts.
          format: date-time
          type: string
        id:
          description: Identifies the sign-in. It is not a credential.
          type: string
        startedAt:
          format: date-time
          type: string
        usedAt:
          description: The last request, to within an hour.
          format: date-time
          type: string
      required:
      - id
      - device
      - startedAt
      - usedAt
      type: object
    SignInRequest:
      additionalProperties: false
      description: SignInRequest is the body of POST /api/portal/sign-ins.
      properties:
        accessToken:
          description: The access token that was issued together with the ID token.
            Unlike that, it never reaches a shared addon.
          type: string
        cookie:
          description: Sets the secret as an HttpOnly cookie. The returned token then
            works only together with it.
          type: boolean
      required:
      - accessToken
      type: object
    SignIns:
      description: SignIns is the response to GET /api/portal/sign-ins.
      properties:
        signIns:
          items:
            $ref: '#/components/schemas/SignIn'
          type: array
      required:
      - signIns
      type: object
    Silence:
      description: Silence is the response to a silence or unsilence request.
      properties:
        id:
          type: string
        until:
          description: Set if the problem is silenced for a time.
          format: date-time
          type: string
      required:
      - id
      type: object
    SilenceRequest:
      additionalProperties: false
      description: SilenceRequest is the body of POST /api/portal/problems/silence.
      properties:
        forever:
          description: 'Instead of seconds, for the kind no-backup only: records that
            the addon needs no backup.'
          type: boolean
        id:
          type: string
        seconds:
          description: For how long, at most a year.
          type: integer
      required:
      - id
      type: object
    Slot:
      description: Slot is an entry that an app adds to an extension point in another
        user interface.
      properties:
        app:
          type: string
        icon:
          type: string
        key:
          type: string
        kind:
          type: string
        label:
          type: string
        ord:
          type: integer
        slot:
          type: string
        url:
          description: Absolute if the server has a public origin configured.
          type: string
      required:
      - key
      - app
      - slot
      - ord
      type: object
    Slots:
      description: Slots is the response to GET /api/portal/slots, sorted by slot,
        ord and key.
      properties:
        slots:
          items:
            $ref: '#/components/schemas/Slot'
          type: array
      required:
      - slots
      type: object
    Space:
      description: Space is a section of the launchpad.
      properties:
        key:
          type: string
        ord:
          type: integer
        title:
          type: string
      required:
      - key
      - ord
      type: object
    StreamEnd:
      description: StreamEnd is the data of the event sent when the server closes
        a stream. To resume, reconnect with Last-Event-ID.
      properties:
        reason:
          enum:
          - shutdown
          - expired
          - slow
          - finished
          - limit
          type: string
      required:
      - reason
      type: object
    TaskFailure:
      description: TaskFailure describes the consecutive failures of a backup, a check
        or a sync.
      properties:
        attempts:
          type: integer
        reason:
          description: Reason is that of the last failed task, such as WrongPassword.
          type: string
        retryAt:
          description: RetryAt is when the operator tries again. Without it, the work
            waits for its next scheduled time.
          format: date-time
          type: string
        since:
          description: Since is the time of the first one.
          format: date-time
          type: string
        transient:
          description: Transient is true while the cause may be a short outage, which
            needs no admin.
          type: boolean
      required:
      - since
      - attempts
      - reason
      type: object
    TemplateInstance:
      description: TemplateInstance is the response to GET /api/portal/template-instances/{name}.
        Parameters are never returned, because a parent can pass secret values to
        its children.
      properties:
        accessRemains:
          description: Whether withdrawn access may still work. The message names
            the objects.
          type: boolean
        appliedObjects:
          description: The first objects of the last apply, apart from child instances,
            as Kind/namespace/name or Kind/name.
          items:
            type: string
          type: array
        appliedObjectsOmitted:
          description: The number of further applied objects.
          type: integer
        childrenOmitted:
          description: In a tree, the number of matching children that are not listed.
          type: integer
        dataDeletions:
          description: The number of objects with stored data that are deleted on
            approval or after the grace period.
          type: integer
        dataToDelete:
          description: The first of the objects that dataDeletions counts.
          items:
            type: string
          type: array
        deleteAfter:
          description: The end of the grace period for that data. Absent if the deletions
            need approval.
          format: date-time
          type: string
        depth:
          description: In a tree, the number of this instance's ancestors in the list.
          type: integer
        failedChildren:
          description: The number of child instances that have failed or have a failed
            descendant.
          type: integer
        heldChildren:
          description: The number of other child instances whose deletions, or those
            of a descendant, are waiting for approval.
          type: integer
        heldDeletions:
          description: The number of deletions that are waiting for approval.
          type: integer
        keepsData:
          description: Whether deleting this top-level instance orphans its data,
            because a tool that prunes manages it, or it has the annotation zaentrum.io/keep-data.
          type: boolean
        message:
          type: string
        messageRoutine:
          description: Whether the message only repeats the phase and the number of
            objects.
          type: boolean
        name:
          type: string
        namespace:
          type: string
        objects:
          description: The number of managed objects.
          type: integer
        outputs:
          description: The output values, sorted by name and object.
          items:
            $ref: '#/components/schemas/TemplateOutput'
          type: array
        outputsOmitted:
          description: The number of output values that did not fit in the status.
          type: integer
        parent:
          description: The instance that rendered this one. Formatted as namespace/name
            if the parent is in another namespace.
          type: string
        phase:
          description: One of Pending, Planned, Ready, Failed or Deleting.
          type: string
        random:
          description: The first objects that have fields with a random part.
          items:
            $ref: '#/components/schemas/TemplateRandomFields'
          type: array
        randomOmitted:
          description: The number of further objects with such fields.
          type: integer
        reason:
          description: The reason of the Ready condition if the instance has failed,
            such as RenderFailed.
          type: string
        template:
          type: string
      required:
      - name
      - template
      - phase
      - objects
      - namespace
      - outputs
      type: object
    TemplateInstanceSummary:
      description: TemplateInstanceSummary is an entry in the list of template instances.
      properties:
        childrenOmitted:
          description: In a tree, the number of matching children that are not listed.
          type: integer
        dataDeletions:
          description: The number of objects with stored data that are deleted on
            approval or after the grace period.
          type: integer
        depth:
          description: In a tree, the number of this instance's ancestors in the list.
          type: integer
        failedChildren:
          description: The number of child instances that have failed or have a failed
            descendant.
          type: integer
        heldChildren:
          description: The number of other child instances whose deletions, or those
            of a descendant, are waiting for approval.
          type: integer
        heldDeletions:
          description: The number of deletions that are waiting for approval.
          type: integer
        message:
          type: string
        messageRoutine:
          description: Whether the message only repeats the phase and the number of
            objects.
          type: boolean
        name:
          type: string
        objects:
          description: The number of managed objects.
          type: integer
        parent:
          description: The instance that rendered this one. Formatted as namespace/name
            if the parent is in another namespace.
          type: string
        phase:
          description: One of Pending, Planned, Ready, Failed or Deleting.
          type: string
        reason:
          description: The reason of the Ready condition if the instance has failed,
            such as RenderFailed.
          type: string
        template:
          type: string
      required:
      - name
      - template
      - phase
      - objects
      type: object
    TemplateInstances:
      description: TemplateInstances is the response to GET /api/portal/template-instances.
      properties:
        failed:
          description: The number of matching instances that have failed.
          type: integer
        instances:
          description: 'The matching instances, up to the limit: failures first, then
            parents, then by name.'
          items:
            $ref: '#/components/schemas/TemplateInstanceSummary'
          type: array
        matched:
          description: The number of matching instances, regardless of the limit.
          type: integer
        omitted:
          description: The number of instances that the limit leaves out. In a tree,
            it counts only the top level.
          type: integer
      required:
      - instances
      - matched
      - failed
      type: object
    TemplateOutput:
      description: TemplateOutput is a value that was read from a rendered object.
      properties:
        name:
          type: string
        object:
          type: string
        value:
          type: string
      required:
      - name
      - object
      - value
      type: object
    TemplateRandomFields:
      description: TemplateRandomFields names the fields of a rendered object that
        have a random part.
      properties:
        kept:
          description: The keys of a Secret that keep their live value.
          items:
            type: string
          type: array
        object:
          type: string
        unkept:
          description: The paths of the fields that change with the template, its
            parameters or a kept key.
          items:
            type: string
          type: array
      required:
      - object
      type: object
    TestNotification:
      description: TestNotification is the response to POST /api/portal/problems/test-notification.
      properties:
        delivered:
          description: 'The destinations that accepted the request: webhook, slack,
            ntfy or heartbeat.'
          items:
            type: string
          type: array
      required:
      - delivered
      type: object
    Tile:
      description: Tile is one tile on the launchpad.
      properties:
        app:
          type: string
        description:
          type: string
        down:
          description: Set while the application has no ready pod.
          type: boolean
        icon:
          type: string
        key:
          type: string
        ord:
          type: integer
        space:
          $ref: '#/components/schemas/Space'
          description: The tile's section. Omitted for the default section.
        target:
          description: A path on the portal's origin, or a URL on the host of an isolated
            addon.
          type: string
        title:
          type: string
      required:
      - key
      - app
      - title
      - target
      - ord
      type: object
    Tiles:
      description: Tiles is the response to GET /api/portal/tiles, sorted by the space's
        ord and key, then by the tile's ord and key. The default space has ord 0 and
        no key. Tiles of isolated addons that do not admit the caller are omitted.
      properties:
        tiles:
          items:
            $ref: '#/components/schemas/Tile'
          type: array
      required:
      - tiles
      type: object
    Token:
      description: Token describes an API token.
      properties:
        addons:
          description: If set, the token is an admin's only for these names and prefixes.
            If one is a name, it is a viewer's otherwise.
          items:
            type: string
          type: array
        createdAt:
          format: date-time
          type: string
        expiresAt:
          format: date-time
          type: string
        id:
          description: Identifies the token. It is not a credential.
          type: string
        name:
          type: string
        owner:
          description: The name of the person whose rights it uses.
          type: string
        problem:
          description: Why the token does not work now, if that is so.
          type: string
        role:
          description: One of admin and viewer.
          type: string
        token:
          description: The secret. Only the response to the token's creation has it.
          type: string
        usedAt:
          description: When a client last sent it, to within an hour.
          format: date-time
          type: string
      required:
      - id
      - name
      - owner
      - role
      - createdAt
      - expiresAt
      type: object
    TokenRequest:
      additionalProperties: false
      description: TokenRequest is the body of POST /api/portal/tokens.
      properties:
        addons:
          description: The only addons that an admin token may change. They need not
            exist yet. An entry that ends in -*, such as shop-pr-*, covers the names
            with that prefix.
          items:
            type: string
          type: array
        days:
          description: The lifetime, from 1 to 366 days. Defaults to 90.
          type: integer
        name:
          description: Names the token in lists and in the audit log.
          type: string
        role:
          description: One of admin and viewer.
          type: string
      required:
      - name
      - role
      type: object
    Tokens:
      description: Tokens is the response to GET /api/portal/tokens.
      properties:
        tokens:
          items:
            $ref: '#/components/schemas/Token'
          type: array
      required:
      - tokens
      type: object
    Topology:
      description: Topology is the response to GET /api/portal/addon-charts/{name}/topology.
        It adds to the addon's components and Jobs their pods, and the volumes and
        services that they use.
      properties:
        changing:
          description: Whether a state is likely to change without a change of the
            addon's status, so that a client should poll.
          type: boolean
        name:
          type: string
        podsUnknown:
          description: Why the server cannot list pods. If set, workloads is empty.
          type: string
        services:
          items:
            $ref: '#/components/schemas/TopologyService'
          type: array
        volumes:
          items:
            $ref: '#/components/schemas/TopologyVolume'
          type: array
        workloads:
          description: The components and Jobs that have pods to show.
          items:
            $ref: '#/components/schemas/TopologyWorkload'
          type: array
      required:
      - name
      - workloads
      - volumes
      - services
      type: object
    TopologyPod:
      description: TopologyPod is the state of a pod.
      properties:
        cause:
          description: Explains the state. It names containers, images and objects
            only if the addon's status reports the same cause.
          type: string
        createdAt:
          format: date-time
          type: string
        name:
          type: string
        restarts:
          description: How often its containers have restarted.
          type: integer
        rollout:
          description: 'New or Old: whether the pod has the Deployment''s current
            template. Set only while the Deployment has old pods.'
          type: string
        state:
          description: Starting, NotReady, Ready, Running, Failing, Failed or Terminating.
            Only a Job's pod is Running.
          type: string
      required:
      - name
      - state
      - createdAt
      type: object
    TopologyService:
      description: TopologyService is the state of a bound service.
      properties:
        engine:
          description: The product and, if known, its version.
          type: string
        kind:
          type: string
        name:
          type: string
        state:
          description: The state in the service's summary, Missing, or Unknown if
            it cannot be read.
          type: string
      required:
      - kind
      - name
      - state
      type: object
    TopologyVolume:
      description: TopologyVolume is the state of a PVC, as far as the addon's status
        and pods show it.
      properties:
        name:
          type: string
        state:
          description: InUse, Waiting (no pod that mounts it has started), Unused,
            Kept, PendingDeletion, or Deployed if the pods are unknown.
          type: string
        usedBy:
          description: The components and Jobs whose pods mount it.
          items:
            type: string
          type: array
      required:
      - name
      - state
      type: object
    TopologyWorkload:
      description: TopologyWorkload holds the pods of a component, or those of a Job's
        runs that have not completed.
      properties:
        kind:
          description: Deployment or Job.
          type: string
        name:
          type: string
        pods:
          description: 'At most 12 pods: failing ones first, then the newest.'
          items:
            $ref: '#/components/schemas/TopologyPod'
          type: array
        podsOmitted:
          description: The number of further pods.
          type: integer
      required:
      - kind
      - name
      - pods
      type: object
    UndeclaredFields:
      description: UndeclaredFields are the fields of one object in a stored spec
        that the applied file did not set, or that another field manager owns too.
        They stay while the file has that object.
      properties:
        fields:
          type: object
        path:
          description: The keys that lead from the spec to the object.
          items:
            type: string
          type: array
      required:
      - fields
      type: object
    UnsilenceRequest:
      additionalProperties: false
      description: UnsilenceRequest is the body of POST /api/portal/problems/unsilence.
      properties:
        id:
          type: string
      required:
      - id
      type: object
    Update:
      description: Update is a chart version that is newer than the deployed one.
      properties:
        latest:
          description: The latest version. Prereleases count only if a prerelease
            is deployed or the automatic range includes them.
          type: string
        message:
          description: Why the version is not installed automatically, or not yet.
            Omitted if automatic updates are off.
          type: string
        state:
          type: string
        version:
          description: The version that state and message describe. It is the latest
            one, unless an automatic update selects another.
          type: string
      required:
      - version
      - latest
      - state
      type: object
    Updates:
      description: Updates is the response to GET /api/portal/addon-updates.
      properties:
        addons:
          description: The addons that have an update or could not be checked, sorted
            by name.
          items:
            $ref: '#/components/schemas/OutdatedAddon'
          type: array
        images:
          description: Set only with images=true, and sorted by name.
          items:
            $ref: '#/components/schemas/ImageUpdate'
          type: array
      required:
      - addons
      type: object
    Usage:
      description: Usage is what a volume or a container uses.
      properties:
        limitBytes:
          description: The size of the volume's file system, or the container's limit.
            Omitted if it is unknown or there is none.
          type: integer
        measuredAt:
          format: date-time
          type: string
        name:
          description: The PVC, or COMPONENT/CONTAINER. Of several replicas, the one
            that uses the most memory is reported.
          type: string
        resource:
          description: disk or memory.
          type: string
        unknown:
          description: Why there is no measurement.
          type: string
        usedBytes:
          type: integer
      required:
      - resource
      type: object
    User:
      description: User is a person's account, with their latest identity.
      properties:
        accessEnded:
          $ref: '#/components/schemas/AccessEnded'
          description: Set in the response to a block or an unblock. After a name
            was taken, it describes the former holder.
        email:
          type: string
        emailWithheld:
          description: Set if applications do not receive the email address, because
            it belongs to another account.
          type: boolean
        fullName:
          type: string
        hasPassword:
          description: Whether the person has a password at the bundled provider.
          type: boolean
        id:
          type: string
        issuer:
          type: string
        linkExpiresAt:
          description: When the person's unused link to choose a password expires,
            or expired.
          format: date-time
          type: string
        name:
          description: The name that applications see. It is absent until the user
            first opens one.
          type: string
        passwords:
          items:
            $ref: '#/components/schemas/Password'
          type: array
        providerName:
          description: The user name in the newest token.
          type: string
        roles:
          items:
            type: string
          type: array
        sessions:
          items:
            $ref: '#/components/schemas/UserSession'
          type: array
        signIns:
          items:
            $ref: '#/components/schemas/SignIn'
          type: array
        status:
          description: One of active, new, needs-name, needs-password, blocked, removed
            and former-provider.
          type: string
        subject:
          type: string
        tokens:
          description: The person's API tokens that have not expired.
          items:
            $ref: '#/components/schemas/Token'
          type: array
        verifiedAt:
          description: When the provider issued the newest token.
          format: date-time
          type: string
      required:
      - id
      - issuer
      - subject
      - status
      - sessions
      type: object
    UserMigration:
      description: UserMigration is the response to POST /api/portal/user-migrations.
      properties:
        issuers:
          description: The former providers.
          items:
            type: string
          type: array
        users:
          description: The number of their users whose name and block pass to the
            matching user of the current provider.
          type: integer
      required:
      - issuers
      - users
      type: object
    UserMigrationRequest:
      additionalProperties: false
      description: UserMigrationRequest is the body of POST /api/portal/user-migrations.
      properties:
        dryRun:
          type: boolean
        match:
          description: 'What is the same at both providers: name or subject.'
          type: string
      required:
      - match
      type: object
    UserSession:
      description: UserSession is the sign-in of one browser to one isolated addon.
      properties:
        addon:
          type: string
        expiresAt:
          format: date-time
          type: string
        id:
          description: Identifies the session. It is not a credential.
          type: string
        startedAt:
          description: Absent for a session that an earlier release started.
          format: date-time
          type: string
      required:
      - id
      - addon
      - expiresAt
      type: object
    Users:
      description: Users is the response to GET /api/portal/users.
      properties:
        adminRole:
          description: The roles that grant admin and viewer access.
          type: string
        bundled:
          description: Whether the installation uses the bundled provider, to which
            admins can add people.
          type: boolean
        next:
          description: The offset of the next page, if there is one.
          type: integer
        users:
          items:
            $ref: '#/components/schemas/User'
          type: array
        viewerRole:
          type: string
        warning:
          description: Set if the latest names and blocks cannot be saved for backups.
          type: string
      required:
      - users
      type: object
    ValuesSecret:
      description: ValuesSecret describes one of an addon's values Secrets, without
        its data.
      properties:
        createdAt:
          description: The creation time. Omitted until the operator has seen the
            Secret.
          format: date-time
          type: string
        generated:
          description: Whether the Secret holds generated values, which the addon
            uses automatically.
          type: boolean
        kept:
          description: Whether the Secret outlives the addon. It may come from an
            earlier addon with the same name.
          type: boolean
        keys:
          description: The known keys, sorted. Keys are dotted input paths.
          items:
            type: string
          type: array
        name:
          type: string
        referenced:
          description: The sorted paths of the inputs that are read from the Secret.
          items:
            type: string
          type: array
        seen:
          description: Whether the operator has seen the Secret. If not, it may not
            exist.
          type: boolean
      required:
      - name
      - keys
      - kept
      - generated
      - referenced
      - seen
      type: object
    ValuesSecrets:
      description: ValuesSecrets is the response to GET /api/portal/addon-charts/{name}/values-secrets.
      properties:
        name:
          type: string
        secrets:
          description: The Secrets that secretRefs may reference, sorted by name.
            Limited to the 32 newest.
          items:
            $ref: '#/components/schemas/ValuesSecret'
          type: array
      required:
      - name
      - secrets
      type: object
    ValuesSource:
      additionalProperties: false
      description: ValuesSource reads values from one key of a Secret or ConfigMap.
        The object must be named zaentrum-addon-<addon>-… and labeled zaentrum.io/addon=<addon>;
        any other is refused without being read.
      properties:
        kind:
          type: string
        name:
          type: string
        optional:
          description: Optional tolerates a missing object or key.
          type: boolean
        targetPath:
          description: TargetPath is a dotted values path. If set, the key's content
            is assigned to that path as a string instead of being parsed as a values
            document.
          type: string
        valuesKey:
          description: ValuesKey is the key to read, values.yaml by default. The key
            must hold a complete YAML or JSON values document unless TargetPath is
            set.
          type: string
      required:
      - kind
      - name
      type: object
    VerifyBackupRequest:
      additionalProperties: false
      description: VerifyBackupRequest is the body of POST /api/portal/addon-backups/verify.
      properties:
        addon:
          type: string
        backup:
          description: The default is the backup that a restore would select.
          type: string
      required:
      - addon
      type: object
    VersionChoice:
      description: VersionChoice is the choice of version that automatic updates and
        bulk upgrades share.
      properties:
        candidates:
          description: The versions in the addon's range that are old enough and not
            held, newest first. The first one with a harmless plan may be installed
            without review.
          items:
            type: string
          type: array
        held:
          description: The newest version in the range, if it is held for review.
          type: string
        outOfRange:
          description: The latest version, if it is outside the range.
          type: string
      required:
      - candidates
      type: object
    VolumeUsage:
      description: VolumeUsage describes the file system of a PVC. With some storage
        classes, other volumes share it.
      properties:
        measuredAt:
          format: date-time
          type: string
        name:
          description: Name is the name of the PVC.
          type: string
        totalBytes:
          description: TotalBytes excludes the blocks that only root can use.
          type: integer
        usedBytes:
          type: integer
      required:
      - name
      - usedBytes
      - totalBytes
      - measuredAt
      type: object
    Workload:
      description: Workload is a Deployment or Job with its distinct images and container
        ports, in template order.
      properties:
        images:
          items:
            type: string
          type: array
        kind:
          type: string
        name:
          type: string
        ports:
          items:
            type: integer
          type: array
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
    WriteAnswer:
      description: WriteAnswer is the response to a create, patch or install. The
        plan reflects the write once the addon's observedGeneration reaches the returned
        generation.
      properties:
        chart:
          $ref: '#/components/schemas/Chart'
        generation:
          type: integer
        name:
          type: string
        observedGeneration:
          type: integer
      required:
      - name
      - generation
      - observedGeneration
      - chart
      type: object
  securitySchemes:
    bearer:
      bearerFormat: JWT
      description: An access token from the issuer that the discover operation returns.
      scheme: bearer
      type: http
info:
  description: Requests to /api/portal/apps/{key}/… are proxied to the app and are
    not described here. See docs/reference/api.md for events, idempotency and limits.
  license:
    identifier: Apache-2.0
    name: Apache-2.0
  summary: Manage the addons, services and registered apps of a zaentrum platform.
  title: portal-api
  version: "1"
openapi: 3.1.0
paths:
  /api/portal/account-changes:
    post:
      operationId: changeAccount
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AccountChange'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Account'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                    - name-taken
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight;
            name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Add or remove a user of the bundled provider, or replace their roles
        or password.
      x-access: an admin's token
  /api/portal/addon-backups/backup:
    post:
      description: The result is the task's status.backup.
      operationId: backUpAddon
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddonBackupRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start a backup of an addon.
      x-access: an admin's token
  /api/portal/addon-backups/check:
    post:
      operationId: checkBackupRepository
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CheckRepositoryRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start checking the repository for damage.
      x-access: an admin's token
  /api/portal/addon-backups/delete:
    post:
      operationId: deleteAddonBackup
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteBackupRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start deleting a backup, or a database that a restore has retained.
      x-access: an admin's token
  /api/portal/addon-backups/list:
    post:
      description: The result is the task's status.backups.
      operationId: listAddonBackups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddonSelector'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start listing the backups in the repository.
      x-access: an admin's token
  /api/portal/addon-backups/restore:
    post:
      description: The task stops in the phase Planned with status.plan, and changes
        nothing until it is confirmed.
      operationId: planAddonRestore
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RestoreRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start planning a restore of an addon.
      x-access: an admin's token
  /api/portal/addon-backups/skip:
    post:
      operationId: skipAddonBackup
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddonSelector'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Let a change of chart version that is waiting for a backup proceed
        without one.
      x-access: an admin's token
  /api/portal/addon-backups/tasks/{name}:
    delete:
      operationId: deleteBackupTask
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Delete a list task or an unconfirmed restore.
      x-access: an admin's token
    get:
      description: Poll it until status.phase is Succeeded or Failed. Blocked and
        Unhealthy wait for an admin.
      operationId: getBackupTask
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a backup task's progress and result.
      x-access: an admin's token
  /api/portal/addon-backups/tasks/{name}/accept:
    post:
      operationId: acceptRestore
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Finish a restore whose addon is not healthy, and delete the previous
        data.
      x-access: an admin's token
  /api/portal/addon-backups/tasks/{name}/cancel:
    post:
      description: The operator undoes a restore that has begun, starts the addon
        again and then deletes the task.
      operationId: cancelBackupTask
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Cancel a backup or restore.
      x-access: an admin's token
  /api/portal/addon-backups/tasks/{name}/confirm:
    post:
      operationId: restoreAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                    - no-current-plan
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight; no-current-plan: no current plan'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Confirm a planned restore, which replaces the addon's data.
      x-access: an admin's token
  /api/portal/addon-backups/tasks/{name}/give-up:
    post:
      operationId: giveUpRestore
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End a blocked restore, and start the addon on its data as it is.
      x-access: an admin's token
  /api/portal/addon-backups/verify:
    post:
      operationId: verifyAddonBackup
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/VerifyBackupRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupTask'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start a trial restore, which does not affect the addon.
      x-access: an admin's token
  /api/portal/addon-catalog:
    get:
      description: Each source is cached for a minute. A source that cannot be read
        has an error, and does not affect the others.
      operationId: searchCatalog
      parameters:
      - description: Words that must all occur in the id, title, description, category
          or keywords. Case is ignored.
        in: query
        name: q
        schema:
          type: string
      - description: Only the charts of this category.
        in: query
        name: category
        schema:
          type: string
      - description: Maximum number of charts, from 1 to 10000. Defaults to 100.
        in: query
        name: limit
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Catalog'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Search the addon charts of the catalog's sources.
      x-access: an admin's token
  /api/portal/addon-catalog/chart:
    get:
      operationId: getCatalogChart
      parameters:
      - description: The chart's id, or its name if only one source lists it. Required.
        in: query
        name: name
        schema:
          type: string
      - description: An exact version or a semver range. Defaults to the latest version.
        in: query
        name: version
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CatalogChart'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - chart-not-found
                    - digest-mismatch
                  status:
                    const: 422
          description: 'chart: chart unusable; chart-not-found: chart not found; digest-mismatch:
            digest mismatch'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                    - registry
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed; registry: chart registry failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the versions, README, inputs and signer of a chart in the catalog.
      x-access: an admin's token
  /api/portal/addon-charts:
    get:
      operationId: getAvailability
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Availability'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Check whether this server can manage chart addons.
      x-access: an admin's token
    post:
      description: Values are replaced. Secret inputs are stored in a new Secret and
        added to those already set. The plan reflects this write once observedGeneration
        reaches the returned generation.
      operationId: createAddonChart
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                    - name-taken
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight; name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - chart-not-found
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'chart: chart unusable; chart-not-found: chart not found; key-reused:
            idempotency key reused; refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                    - registry
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed; registry: chart registry failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Create or update a chart addon and suspend it for planning.
      x-access: an admin's token
  /api/portal/addon-charts/{name}:
    delete:
      description: Pass generation to fail if the addon was installed or changed since
        you read it.
      operationId: deleteAddonChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Set to true to keep the values Secrets and generated values.
          Defaults to false.
        in: query
        name: keepValues
        schema:
          type: string
      - description: Set to true to keep the PVCs, which implies keepValues. Defaults
          to the addon's zaentrum.io/keep-data annotation, even if a tool such as
          Flux or Helm manages the addon.
        in: query
        name: keepData
        schema:
          type: string
      - description: Only delete the addon if it is at this generation.
        in: query
        name: generation
        schema:
          type: string
      - description: Only delete the addon if it has this UID, from getRemoval. It
          makes the request safe to repeat.
        in: query
        name: uid
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeleteAnswer'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Delete a chart addon, its objects and its registration.
      x-access: an admin's token
    get:
      operationId: getAddonChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: If true, include the use of disk and memory, and the addon's
          problems.
        in: query
        name: usage
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AddonChart'
          description: OK.
          headers:
            ETag:
              description: Identifies the plan. Pass it in If-Match when installing.
              schema:
                type: string
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a chart addon's desired state, plan and deployed state.
      x-access: an admin's token
    patch:
      description: 'Changing the chart, version or digest suspends the addon for planning,
        unless the body sets "suspend": false. Changing the chart or version clears
        the digest, unless the body sets one.'
      operationId: patchAddonChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PatchRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - chart-not-found
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'chart: chart unusable; chart-not-found: chart not found; key-reused:
            idempotency key reused; refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                    - registry
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed; registry: chart registry failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Update selected fields of a chart addon.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/archive:
    get:
      operationId: getStoredChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChartArchive'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the archive of an addon whose chart is stored in the cluster.
      x-access: an admin's token
    put:
      description: The addon is not changed. Pass the returned reference, version
        and digest in a create, patch or preview request within ten minutes. The chart
        is kept for as long as a revision uses it.
      operationId: uploadChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChartArchive'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Chart'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - in-flight
                  status:
                    const: 409
          description: 'in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'chart: chart unusable; key-reused: idempotency key reused;
            refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Store a chart in the cluster, for an addon that need not exist yet.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/auto-update:
    delete:
      operationId: disableAutoUpdate
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Turn off automatic updates. An update that has started continues.
      x-access: an admin's token
    put:
      description: The server installs the newest version in the range if its plan
        deletes no data, needs no input, adds no warning and satisfies the trust policy,
        and rolls back if it fails. This request also has a held version planned again.
      operationId: setAutoUpdate
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AutoUpdatePolicy'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Turn on automatic updates, or replace their policy.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/discard:
    post:
      description: The addon is resumed, unless it was suspended with suspendAddon.
        Without a pending change, nothing is written.
      operationId: discardAddonChange
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InstallRequest'
        required: false
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Discard a pending change by restoring the deployed revision's spec.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/event-log:
    get:
      description: By default, a cluster keeps events for one hour.
      operationId: getAddonEventLog
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EventLog'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the Kubernetes events that zae recorded for an addon, oldest first.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/events:
    get:
      operationId: watchAddonChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: The id of the last event received, to resume a stream.
        in: header
        name: Last-Event-ID
        schema:
          type: string
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                description: Server-sent events. The data is an AddonChart for addon,
                  Addons for addons, Logs for logs, Deleted for deleted and StreamEnd
                  for end. The stream closes after deleted or end.
                type: string
          description: OK.
          headers:
            X-Accel-Buffering:
              description: Always set to no, so that proxies do not buffer events.
              schema:
                type: string
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - busy
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'busy: busy; database-failed: database failed; sign-in-unavailable:
            sign-in not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Stream a chart addon's current state and changes as server-sent events.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/exec:
    post:
      description: The server runs nothing. The client connects to Kubernetes with
        its own credentials.
      operationId: execInAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ExecRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ExecTarget'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Record that the caller is about to run a command in a component, and
        identify it.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/history:
    get:
      description: The operator keeps the last 10 revisions, by default, that differ
        in chart, values or valuesFrom. getRollback returns the patch that restores
        one.
      operationId: getAddonHistory
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/History'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the revisions an addon can roll back to, newest first.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/install:
    post:
      description: The body is optional. Pass generation or If-Match to fail if the
        plan has changed since you read it. With atomic, the server rolls back unless
        the addon becomes healthy.
      operationId: installAddonChart
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Only install if the plan has one of these ETags. * matches any
          plan.
        in: header
        name: If-Match
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InstallRequest'
        required: false
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                    - no-current-plan
                    - plan-blocked
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight; no-current-plan: no current plan; plan-blocked:
            plan blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Install a chart addon's current plan.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/logs:
    get:
      description: Logs are not redacted, and each request is audited.
      operationId: getAddonLogs
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: If true, read the previous run of each container that has restarted,
          and of the one that caused a rollback.
        in: query
        name: previous
        schema:
          type: string
      - description: If true, read only the container that most likely explains why
          the addon is not ready.
        in: query
        name: failing
        schema:
          type: string
      - description: Only read this component or Job.
        in: query
        name: workload
        schema:
          type: string
      - description: Only read this pod.
        in: query
        name: pod
        schema:
          type: string
      - description: Only read containers with this name.
        in: query
        name: container
        schema:
          type: string
      - description: Only return lines newer than this duration, such as 10m, or this
          RFC 3339 time.
        in: query
        name: since
        schema:
          type: string
      - description: The number of recent lines per container, from 0 to 10000. Defaults
          to 200, or to 10000 if since is set.
        in: query
        name: tail
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Logs'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - busy
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'busy: busy; database-failed: database failed; sign-in-unavailable:
            sign-in not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the container logs of an addon's pods.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/logs/events:
    get:
      description: The stream includes pods and containers that start later. A resumed
        stream repeats up to ten seconds of lines.
      operationId: followAddonLogs
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Only read this component or Job.
        in: query
        name: workload
        schema:
          type: string
      - description: Only read this pod.
        in: query
        name: pod
        schema:
          type: string
      - description: Only read containers with this name.
        in: query
        name: container
        schema:
          type: string
      - description: Only return lines newer than this duration, such as 10m, or this
          RFC 3339 time.
        in: query
        name: since
        schema:
          type: string
      - description: The number of recent lines per container, from 0 to 10000. Defaults
          to 200, or to 10000 if since is set.
        in: query
        name: tail
        schema:
          type: string
      - description: The id of the last event received, to resume a stream.
        in: header
        name: Last-Event-ID
        schema:
          type: string
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                description: Server-sent events. The data is an AddonChart for addon,
                  Addons for addons, Logs for logs, Deleted for deleted and StreamEnd
                  for end. The stream closes after deleted or end.
                type: string
          description: OK.
          headers:
            X-Accel-Buffering:
              description: Always set to no, so that proxies do not buffer events.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - busy
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'busy: busy; database-failed: database failed; sign-in-unavailable:
            sign-in not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Stream the container logs of an addon's pods as server-sent events.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/pods:
    get:
      operationId: listAddonPods
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Pods'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the pods that an addon controls, and their containers.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/removal:
    get:
      operationId: getRemoval
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Removal'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List what deleting an addon would delete, including its PVCs.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/rerun:
    post:
      description: The spec, its generation and the revision stay the same. The addon
        must not be suspended or Failed.
      operationId: rerunAddonJob
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RerunRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RestartAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Run a finished Job again.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/resource:
    get:
      description: Secret inputs appear as references, never as values.
      operationId: getAddonResource
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Resource'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Export an addon's ZaentrumAddon for kubectl apply or a GitOps repository.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/restart:
    post:
      description: The spec, its generation and the revision stay the same. The addon
        must not be suspended or Failed.
      operationId: restartAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RestartRequest'
        required: true
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RestartAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Replace the pods of one or all components with a rollout.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/resume:
    post:
      operationId: resumeAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InstallRequest'
        required: false
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Resume an installed addon that has no pending change.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/rollback:
    get:
      description: It changes nothing. The notes list what the patch cannot restore.
      operationId: getRollback
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: The revision's number. Defaults to the previous healthy revision.
        in: query
        name: revision
        schema:
          type: string
      - description: If true, the patch keeps the current secret inputs and bindings.
        in: query
        name: keepSecrets
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollback'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the patch that restores a revision.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/suspend:
    post:
      operationId: suspendAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InstallRequest'
        required: false
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Stop applying changes and correcting drift, leaving the workloads running.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/topology:
    get:
      description: If the server cannot list pods, the response has the rest. For
        an API token that is limited to some addons, the services' states are Unknown.
      operationId: getAddonTopology
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Topology'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the states of an addon's pods, volumes and bound services.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/values-secrets:
    get:
      description: Secret data is never returned. The operator records the list when
        it plans the addon. Secrets kept from a removed addon appear once an addon
        with the same name exists, even a suspended one.
      operationId: listValuesSecrets
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ValuesSecrets'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the names, keys and creation times of an addon's values Secrets,
        for use in secretRefs.
      x-access: an admin's token
  /api/portal/addon-charts/{name}/versions:
    get:
      description: portal-api queries the registry itself, and caches the result for
        a minute or a failure for ten seconds. A chart referenced by archive URL has
        no versions; the response has a note instead.
      operationId: getChartVersions
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChartVersions'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - chart-not-found
                  status:
                    const: 422
          description: 'chart: chart unusable; chart-not-found: chart not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                    - registry
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed; registry: chart registry failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the available versions of an addon's chart, newest first.
      x-access: an admin's token
  /api/portal/addon-kept-objects:
    get:
      description: The operator compiles the list, because the API cannot read Secrets
        or PVCs.
      operationId: listKeptObjects
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/KeptObjects'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "504":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-ready
                  status:
                    const: 504
          description: 'not-ready: not ready in time'
      security:
      - bearer: []
      summary: List the PVCs and values Secrets that removed addons left.
      x-access: an admin's token
  /api/portal/addon-previews:
    post:
      description: The response has the plan and a diff in which secrets are masked.
        A refused plan is a result, not an error. To apply the change, submit it with
        the returned generation and chart version, then install it if the addon's
        planDigest matches the preview's.
      operationId: previewAddonChart
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PreviewRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Preview'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - name-taken
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - chart
                    - chart-not-found
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'chart: chart unusable; chart-not-found: chart not found; refused-by-cluster:
            refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                    - registry
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed; registry: chart registry failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "504":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-ready
                  status:
                    const: 504
          description: 'not-ready: not ready in time'
      security:
      - bearer: []
      summary: Plan a change to a chart addon without storing it.
      x-access: an admin's token
  /api/portal/addon-updates:
    get:
      description: listAddons reports the result of the last check without contacting
        a registry.
      operationId: listUpdates
      parameters:
      - description: If true, also list newer tags for the addons whose charts have
          the input image.tag.
        in: query
        name: images
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Updates'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Check the registries for newer versions of the installed addons.
      x-access: an admin's token
  /api/portal/addons:
    get:
      operationId: listAddons
      parameters:
      - description: If true, list the chart addons with a warning while the database
          is down.
        in: query
        name: partial
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Addons'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List all addons, whether installed from a chart or registered by address.
      x-access: an admin's token
    post:
      operationId: addAddon
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddressRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AddressAnswer'
          description: 'Dry run: shows what would be registered.'
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AddressAnswer'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                    - name-taken
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight;
            name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - manifest
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; manifest: manifest unusable'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - addon-failed
                    - cluster-failed
                  status:
                    const: 502
          description: 'addon-failed: addon failed; cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - addon-unreachable
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'addon-unreachable: addon unreachable; database-failed: database
            failed; sign-in-unavailable: sign-in not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Register an addon by address, or refresh its manifest.
      x-access: an admin's token
  /api/portal/addons/{name}:
    delete:
      operationId: removeAddon
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeleteAnswer'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - name-taken
                  status:
                    const: 409
          description: 'name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Unregister an addon that was added by address, leaving its workloads
        running.
      x-access: an admin's token
  /api/portal/addons/{name}/setup:
    get:
      operationId: getSetup
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Setup'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a registered addon's setup checklist.
      x-access: an admin's token
  /api/portal/addons/events:
    get:
      operationId: watchAddons
      parameters:
      - description: The id of the last event received, to resume a stream.
        in: header
        name: Last-Event-ID
        schema:
          type: string
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                description: Server-sent events. The data is an AddonChart for addon,
                  Addons for addons, Logs for logs, Deleted for deleted and StreamEnd
                  for end. The stream closes after deleted or end.
                type: string
          description: OK.
          headers:
            X-Accel-Buffering:
              description: Always set to no, so that proxies do not buffer events.
              schema:
                type: string
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - busy
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'busy: busy; database-failed: database failed; sign-in-unavailable:
            sign-in not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Stream the addon list as server-sent events, at most once per second.
      x-access: an admin's token
  /api/portal/apps:
    get:
      operationId: listApps
      parameters:
      - description: ETags of responses the client has cached.
        in: header
        name: If-None-Match
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Apps'
          description: OK.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "304":
          description: The cached response is still current.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List registered apps.
      x-access: any valid token
  /api/portal/audit:
    get:
      operationId: listAudit
      parameters:
      - description: Only list entries for this addon.
        in: query
        name: addon
        schema:
          type: string
      - description: 'Only list entries for this service or capability: services/KIND/NAME
          or capabilities/NAME.'
        in: query
        name: resource
        schema:
          type: string
      - description: Only list entries whose addon, caller or affected user contains
          this text, or whose service or capability starts with it.
        in: query
        name: search
        schema:
          type: string
      - description: Set to false to omit dry runs.
        in: query
        name: dryRuns
        schema:
          type: string
      - description: Only list entries older than this id. Pass the value of the next
          field from the previous page.
        in: query
        name: before
        schema:
          type: string
      - description: Maximum number of entries, from 1 to 1000. Defaults to 100.
        in: query
        name: limit
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Audit'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List audited writes and reads of logs, newest first.
      x-access: an admin's token
  /api/portal/backups:
    get:
      operationId: listBackups
      parameters:
      - description: List only the archives of the service with this name.
        in: query
        name: service
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupList'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the backups of PostgreSQL services, including deleted ones.
      x-access: an admin's token
  /api/portal/capabilities:
    get:
      operationId: listCapabilities
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityList'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the operators that services can depend on.
      x-access: an admin's token
  /api/portal/capabilities/{name}:
    get:
      operationId: getCapability
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityStatus'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get an operator's provenance, versions and consumers.
      x-access: an admin's token
  /api/portal/capabilities/{name}/claim:
    post:
      operationId: claimCapability
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Set to true to return the plan and change nothing.
        in: query
        name: dryRun
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityClaim'
          description: 'Dry run: shows the plan.'
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityClaim'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - in-flight
                    - plan-blocked
                  status:
                    const: 409
          description: 'in-flight: request in flight; plan-blocked: plan blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Request ownership of an operator's Helm release.
      x-access: an admin's token
  /api/portal/capabilities/{name}/hand-over:
    post:
      operationId: handOverCapability
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Set to true to return the plan and change nothing.
        in: query
        name: dryRun
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityClaim'
          description: 'Dry run: shows the plan.'
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapabilityClaim'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - in-flight
                    - plan-blocked
                  status:
                    const: 409
          description: 'in-flight: request in flight; plan-blocked: plan blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Give up ownership of an operator's Helm release.
      x-access: an admin's token
  /api/portal/check:
    get:
      description: A controller is checked through its Lease, and a registry through
        the operator's last pull. A check that cannot be determined has the state
        unknown.
      operationId: getCheck
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Checks'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the problems, and summarize them for each part of the installation.
      x-access: an admin's token
  /api/portal/cli/discovery:
    get:
      operationId: discover
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Discovery'
          description: OK.
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                  status:
                    const: 503
          description: 'database-failed: database failed'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security: []
      summary: Get the sign-in settings and the manifests of registered addons.
  /api/portal/identity/{name}/.well-known/openid-configuration:
    get:
      operationId: getIssuer
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/IssuerConfiguration'
          description: OK.
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
      security: []
      summary: Get the OpenID configuration with which an isolated addon verifies
        its tokens.
  /api/portal/identity/{name}/keys:
    get:
      operationId: getIssuerKeys
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/KeySet'
          description: OK.
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                  status:
                    const: 503
          description: 'database-failed: database failed'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security: []
      summary: Get the public keys of an isolated addon's tokens.
  /api/portal/link-password:
    post:
      operationId: redeemLink
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/LinkPasswordRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Account'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security: []
      summary: Choose a password at the bundled provider with a link from an admin.
  /api/portal/me:
    get:
      operationId: getMe
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Me'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the caller's identity and roles.
      x-access: any valid token
  /api/portal/me/password:
    put:
      description: This needs the token of a lasting sign-in that is at most five
        minutes old.
      operationId: changeOwnPassword
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/OwnPasswordRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Account'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Change the caller's password at the bundled provider, and end their
        other sign-ins.
      x-access: any valid token
  /api/portal/openapi.json:
    get:
      operationId: getOpenAPI
      responses:
        "200":
          content:
            application/json:
              schema:
                type: object
          description: OK.
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
      security: []
      summary: Get this document as JSON.
  /api/portal/openapi.yaml:
    get:
      operationId: getOpenAPIYAML
      responses:
        "200":
          content:
            application/yaml:
              schema:
                type: string
          description: OK.
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
      security: []
      summary: Get this document as YAML.
  /api/portal/passwords:
    delete:
      operationId: revokePasswords
      parameters:
      - description: Only revoke the password with this id.
        in: query
        name: id
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PasswordsRevoked'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Revoke the caller's passwords.
      x-access: any valid token
    get:
      operationId: listPasswords
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Passwords'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the caller's passwords, and the addons for which they can create
        one.
      x-access: any valid token
    post:
      operationId: createPassword
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PasswordRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewPassword'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - addon-unreachable
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'addon-unreachable: addon unreachable; database-failed: database
            failed; sign-in-unavailable: sign-in not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Create a password with which a client uses one isolated addon as the
        caller.
      x-access: any valid token
  /api/portal/problems:
    get:
      description: What cannot be examined is a problem with the severity unknown.
      operationId: listProblems
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HealthProblems'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the problems of addons, backups, services, templates and zae itself.
      x-access: an admin's token
  /api/portal/problems/silence:
    post:
      operationId: silenceProblem
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SilenceRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Silence'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Silence a problem for a time, or record that an addon needs no backup.
      x-access: an admin's token
  /api/portal/problems/test-notification:
    post:
      operationId: testNotification
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TestNotification'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'conflict: modified concurrently; in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Send a test message and a heartbeat.
      x-access: an admin's token
  /api/portal/problems/unsilence:
    post:
      operationId: unsilenceProblem
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UnsilenceRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Silence'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End the silence of a problem.
      x-access: an admin's token
  /api/portal/services:
    get:
      operationId: listServices
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceList'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List platform services.
      x-access: an admin's token
    post:
      operationId: createService
      parameters:
      - description: Set to true to return the plan and change nothing.
        in: query
        name: dryRun
        schema:
          type: string
      - description: The confirm value returned by a dry run. Required if the plan
          deletes data.
        in: query
        name: confirm
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateServiceRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceChange'
          description: 'Dry run: shows the plan.'
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceChange'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                    - name-taken
                    - plan-blocked
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight; name-taken: name taken; plan-blocked: plan
            blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Create a service.
      x-access: an admin's token
  /api/portal/services/{kind}/{name}:
    delete:
      operationId: deleteService
      parameters:
      - description: The resource's kind.
        in: path
        name: kind
        required: true
        schema:
          type: string
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Set to true to return the plan and change nothing.
        in: query
        name: dryRun
        schema:
          type: string
      - description: The confirm value returned by a dry run. Required if the plan
          deletes data.
        in: query
        name: confirm
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceChange'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - plan-blocked
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            plan-blocked: plan blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Delete a service that is not in use.
      x-access: an admin's token
    get:
      operationId: getService
      parameters:
      - description: The resource's kind.
        in: path
        name: kind
        required: true
        schema:
          type: string
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Service'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                  status:
                    const: 400
          description: 'invalid: invalid request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a service's spec and status.
      x-access: an admin's token
    patch:
      operationId: patchService
      parameters:
      - description: The resource's kind.
        in: path
        name: kind
        required: true
        schema:
          type: string
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: Set to true to return the plan and change nothing.
        in: query
        name: dryRun
        schema:
          type: string
      - description: The confirm value returned by a dry run. Required if the plan
          deletes data.
        in: query
        name: confirm
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PatchServiceRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceChange'
          description: 'Dry run: shows the plan.'
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceChange'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                    - plan-blocked
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight; plan-blocked: plan blocked'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Update a service, or switch it to another datastore.
      x-access: an admin's token
  /api/portal/services/{kind}/{name}/backups:
    post:
      operationId: requestBackup
      parameters:
      - description: The resource's kind.
        in: path
        name: kind
        required: true
        schema:
          type: string
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      responses:
        "202":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupRequest'
          description: Accepted.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - being-deleted
                    - conflict
                    - in-flight
                  status:
                    const: 409
          description: 'being-deleted: being deleted; conflict: modified concurrently;
            in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused; refused-by-cluster: refused
            by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Start a backup of a PostgreSQL service.
      x-access: an admin's token
  /api/portal/sessions:
    delete:
      operationId: endSessions
      parameters:
      - description: Instead, end the caller's sign-in and the sessions of the browser
          with this ID.
        in: query
        name: browser
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SessionsEnded'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End the caller's sessions on all isolated addons, in every browser.
      x-access: any valid token
    post:
      operationId: beginSession
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SessionRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SessionLink'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - addon-unreachable
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'addon-unreachable: addon unreachable; database-failed: database
            failed; sign-in-unavailable: sign-in not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get the link that signs the caller's browser in to an isolated addon.
      x-access: any valid token
  /api/portal/sessions/browser:
    put:
      operationId: claimBrowser
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BrowserRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SessionsEnded'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End the sessions that other users left in the caller's browser.
      x-access: any valid token
  /api/portal/sign-ins:
    get:
      operationId: listSignIns
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignIns'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the caller's sign-ins.
      x-access: any valid token
    post:
      description: This works once for each entry of the password, within five minutes.
      operationId: startSignIn
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignInRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewSignIn'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Exchange a new ID token of the bundled provider for a lasting sign-in.
      x-access: any valid token
  /api/portal/sign-ins/{id}:
    delete:
      description: The ID current stands for the sign-in that sends the request.
      operationId: endSignIn
      parameters:
      - description: The resource's id.
        in: path
        name: id
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SessionsEnded'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - conflict
                  status:
                    const: 409
          description: 'conflict: modified concurrently'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - refused-by-cluster
                  status:
                    const: 422
          description: 'refused-by-cluster: refused by the cluster'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End one of the caller's sign-ins, and its sessions on addons.
      x-access: any valid token
  /api/portal/slots:
    get:
      operationId: listSlots
      parameters:
      - description: Only list entries for this slot.
        in: query
        name: slot
        schema:
          type: string
      - description: ETags of responses the client has cached.
        in: header
        name: If-None-Match
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Slots'
          description: OK.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "304":
          description: The cached response is still current.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the entries that apps add to slots in other user interfaces.
      x-access: any valid token
  /api/portal/template-instances:
    get:
      operationId: listTemplateInstances
      parameters:
      - description: Words that must all occur in the name, template, phase, message
          or outputs (as name=value). Case is ignored.
        in: query
        name: q
        schema:
          type: string
      - description: Only list the children of this instance.
        in: query
        name: parent
        schema:
          type: string
      - description: Set to true to list up to 10 children after each instance. The
          limit then applies once to the top level, and once to all others.
        in: query
        name: tree
        schema:
          type: string
      - description: Maximum number of instances, from 1 to 10000. Defaults to 100.
        in: query
        name: limit
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TemplateInstances'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Search template instances, failures first.
      x-access: an admin's token
  /api/portal/template-instances/{name}:
    get:
      operationId: getTemplateInstance
      parameters:
      - description: The resource's name.
        in: path
        name: name
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TemplateInstance'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                    - unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available; unavailable: not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a template instance's state and outputs.
      x-access: an admin's token
  /api/portal/tiles:
    get:
      operationId: listTiles
      parameters:
      - description: ETags of responses the client has cached.
        in: header
        name: If-None-Match
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Tiles'
          description: OK.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "304":
          description: The cached response is still current.
          headers:
            ETag:
              description: Identifies the response body.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - malformed
                  status:
                    const: 400
          description: 'malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - addon-unreachable
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'addon-unreachable: addon unreachable; database-failed: database
            failed; sign-in-unavailable: sign-in not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the launchpad tiles that the caller may open, in display order.
      x-access: any valid token
  /api/portal/tokens:
    get:
      operationId: listTokens
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Tokens'
          description: OK.
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the API tokens of all admins.
      x-access: an admin's token
    post:
      operationId: createToken
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TokenRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Token'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Create an API token that has at most the caller's rights.
      x-access: an admin's token
  /api/portal/tokens/{token}:
    delete:
      operationId: revokeToken
      parameters:
      - description: The resource's token.
        in: path
        name: token
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Token'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Revoke an API token, by name or ID.
      x-access: an admin's token
  /api/portal/user-migrations:
    post:
      operationId: migrateUsers
      parameters:
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UserMigrationRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UserMigration'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - in-flight
                  status:
                    const: 409
          description: 'in-flight: request in flight'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Let the users of the current provider continue the accounts of former
        providers' users.
      x-access: an admin's token
  /api/portal/users:
    get:
      operationId: listUsers
      parameters:
      - description: Only list users whose names, email address or subject contain
          this text.
        in: query
        name: search
        schema:
          type: string
      - description: Pass the value of the next field from the previous page.
        in: query
        name: offset
        schema:
          type: string
      - description: Maximum number of users, from 1 to 500. Defaults to 50.
        in: query
        name: limit
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Users'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: List the users who have signed in, with their sessions.
      x-access: an admin's token
  /api/portal/users/{user}:
    get:
      operationId: getUser
      parameters:
      - description: The resource's user.
        in: path
        name: user
        required: true
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                  status:
                    const: 400
          description: 'invalid: invalid request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Get a user and their sessions.
      x-access: an admin's token
    patch:
      operationId: patchUser
      parameters:
      - description: The resource's user.
        in: path
        name: user
        required: true
        schema:
          type: string
      - description: A unique key for this request. Retries with the same key are
          applied only once.
        in: header
        name: Idempotency-Key
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PatchUserRequest'
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
          description: OK.
          headers:
            Idempotent-Replayed:
              description: Set to true when the response is replayed from an earlier
                request with the same key.
              schema:
                type: string
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "409":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - in-flight
                    - name-taken
                  status:
                    const: 409
          description: 'in-flight: request in flight; name-taken: name taken'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "413":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - too-large
                  status:
                    const: 413
          description: 'too-large: too large'
        "415":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-json
                  status:
                    const: 415
          description: 'not-json: not JSON'
        "422":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - key-reused
                  status:
                    const: 422
          description: 'key-reused: idempotency key reused'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Block or unblock a user, or set the name or address that applications
        see.
      x-access: an admin's token
  /api/portal/users/{user}/passwords:
    delete:
      operationId: revokeUserPasswords
      parameters:
      - description: The resource's user.
        in: path
        name: user
        required: true
        schema:
          type: string
      - description: Only revoke the password with this id.
        in: query
        name: id
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PasswordsRevoked'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: Revoke a user's passwords for isolated addons.
      x-access: an admin's token
  /api/portal/users/{user}/sessions:
    delete:
      operationId: endUserSessions
      parameters:
      - description: The resource's user.
        in: path
        name: user
        required: true
        schema:
          type: string
      - description: Only end the session or sign-in with this id.
        in: query
        name: session
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SessionsEnded'
          description: OK.
        "400":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - invalid
                    - malformed
                  status:
                    const: 400
          description: 'invalid: invalid request; malformed: malformed request'
        "401":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - no-bearer
                  status:
                    const: 401
          description: 'no-bearer: missing or invalid token'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "403":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - forbidden
                  status:
                    const: 403
          description: 'forbidden: not allowed'
          headers:
            WWW-Authenticate:
              description: The authentication challenge (RFC 6750).
              schema:
                type: string
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
        "429":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - rate-limited
                  status:
                    const: 429
          description: 'rate-limited: too many requests'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
        "500":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - internal
                  status:
                    const: 500
          description: 'internal: internal error'
        "502":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - cluster-failed
                  status:
                    const: 502
          description: 'cluster-failed: cluster failed'
        "503":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - database-failed
                    - sign-in-unavailable
                  status:
                    const: 503
          description: 'database-failed: database failed; sign-in-unavailable: sign-in
            not available'
          headers:
            Retry-After:
              description: Seconds to wait before retrying.
              schema:
                type: string
      security:
      - bearer: []
      summary: End a user's sign-ins and their sessions on isolated addons.
      x-access: an admin's token
  /healthz:
    get:
      operationId: getHealth
      responses:
        "200":
          content:
            text/plain:
              schema:
                type: string
          description: OK.
      security: []
      summary: Check liveness.
  /metrics:
    get:
      operationId: getMetrics
      responses:
        "200":
          content:
            text/plain:
              schema:
                type: string
          description: OK.
        "404":
          content:
            application/problem+json:
              schema:
                allOf:
                - $ref: '#/components/schemas/Problem'
                properties:
                  code:
                    enum:
                    - not-found
                  status:
                    const: 404
          description: 'not-found: not found'
      security: []
      summary: Get Prometheus metrics, unless they are served on a separate address.
  /readyz:
    get:
      operationId: getReadiness
      parameters:
      - description: Include the cluster and issuer checks in the text response.
        in: query
        name: verbose
        schema:
          type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Readiness'
            text/plain:
              schema:
                type: string
          description: OK.
        "503":
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Readiness'
            text/plain:
              schema:
                type: string
          description: The server is not ready.
      security: []
      summary: Check readiness, as text or as JSON depending on the Accept header.
servers:
- description: This server.
  url: /
