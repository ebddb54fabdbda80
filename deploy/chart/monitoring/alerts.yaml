# Prometheus alerting rules. See docs/operate/monitoring.md for runbooks.
groups:
  - name: zae
    rules:
      - alert: ZaeProblem
        expr: max by (namespace, kind, name) (zae_problem{severity!="info",silenced="false"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: zae reports the problem {{ $labels.kind }}/{{ $labels.name }}
          description: Run zae problem list for its cause and the next step.
      - alert: ZaeNoOperatorWorks
        expr: max by (namespace) (zae_operator_leading) == 0 or absent(zae_operator_leading)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: the addon operator has no leader{{ with $labels.namespace }} in {{ . }}{{ end }}
          description: Deployed addons keep running, but are not reconciled until a leader is elected.
      - alert: ZaeRightsLacking
        expr: max by (namespace) (zae_operator_rights_lacking) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: the operator is missing RBAC permissions in {{ $labels.namespace }}
          description: Affected addons are Failed. /readyz and the operator's log list the missing permissions.
      - alert: ZaeAddonFailed
        expr: zae_addon_phase{phase="Failed"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: addon {{ $labels.name }} in {{ $labels.namespace }} is Failed
          description: Planning or applying failed. Run zae addon status {{ $labels.name }} for details.
      - alert: ZaeAddonDegraded
        expr: zae_addon_phase{phase="Degraded"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: addon {{ $labels.name }} in {{ $labels.namespace }} is Degraded
          description: A component is not ready or a Job failed. Run zae addon status {{ $labels.name }} for details.
      - alert: ZaeAddonInstallsForLong
        expr: zae_addon_phase{phase="Installing"} == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: addon {{ $labels.name }} in {{ $labels.namespace }} has been Installing for half an hour
          description: The rollout has neither completed nor failed.
      - alert: ZaeRegistriesFail
        expr: |
          sum(rate(zae_chart_fetches_total{result=~"failed|stale"}[15m]))
            > 0.5 * sum(rate(zae_chart_fetches_total{result!="cached"}[15m]))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: more than half of chart fetches are failing
          description: Deployed addons are maintained from the cache. New versions cannot be planned.
      - alert: ZaeChartNeedsTooMuch
        expr: sum by (bound) (increase(zae_render_overruns_total[30m])) > 0
        labels: {severity: info}
        annotations:
          summary: "a chart exceeded a render limit: {{ $labels.bound }}"
          description: The addon's plan shows the error. Other addons are not affected.
      - alert: ZaeRenderingIsBehind
        expr: zae_render_jobs_waiting > zae_render_workers_max
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: render jobs are queuing
          description: Plans are delayed. Increase --render-workers and the container's memory limit.
      - alert: ZaeSomebodyFights
        expr: sum by (kind) (increase(zae_drift_corrections_total[30m])) > 10
        labels: {severity: warning}
        annotations:
          summary: objects of kind {{ $labels.kind }} keep drifting
          description: Another controller or user keeps changing them. DriftCorrected events list the fields and their managers.
      - alert: ZaeReconcilesFail
        expr: sum by (controller) (rate(controller_runtime_reconcile_errors_total{controller=~"addon|values-secrets"}[15m])) > 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: the {{ $labels.controller }} controller has reconcile errors
          description: See the operator's log for the errors and the affected addons.
      - alert: ZaeQueueIsLong
        expr: max(sum by (instance) (workqueue_depth{name="addon"})) > 50
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: more than 50 addons are waiting to be reconciled
          description: Reconciles are slow, or there are too few workers.
      - alert: ZaeAPIFails
        expr: |
          sum(rate(zae_portal_requests_total{status=~"5.."}[10m]))
            > 0.05 * sum(rate(zae_portal_requests_total[10m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: more than 5% of API requests fail with a server error
          description: See the API's log for the errors and their trace IDs.
      - alert: ZaeRegistrationsFail
        expr: increase(zae_portal_registrations_total{result="failed"}[30m]) > 5
        labels: {severity: info}
        annotations:
          summary: addon registration is failing
          description: Run zae addon list to see the affected addons and their errors.
      - alert: ZaeBackupFailing
        expr: max by (namespace, name) (zae_service_backup_healthy{reason!~"NoBackupYet|BackupOverdue"}) == 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: postgres/{{ $labels.name }} in {{ $labels.namespace }} is not being backed up
          description: Run zae service status postgres/{{ $labels.name }} for the cause. WAL that cannot be archived fills the database's volume.
      - alert: ZaeBackupOverdue
        expr: max by (namespace, name) (time() - zae_service_backup_due_timestamp_seconds) > 6 * 3600
        labels: {severity: warning}
        annotations:
          summary: the backup of postgres/{{ $labels.name }} in {{ $labels.namespace }} is {{ $value | humanizeDuration }} late
          description: The last successful backup is older than the schedule allows. Run zae service backups postgres/{{ $labels.name }}.
      - alert: ZaeAddonBackupFailed
        expr: max by (namespace, name) (zae_addon_backup_failed) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: the backup of addon {{ $labels.name }} in {{ $labels.namespace }} has failed
          description: Run zae addon status {{ $labels.name }} for the cause. A change of its chart version waits until a backup succeeds or is skipped.
      - alert: ZaeAddonBackupOverdue
        expr: max by (namespace, name) (time() - zae_addon_backup_due_timestamp_seconds) > 3600
        labels: {severity: warning}
        annotations:
          summary: the backup of addon {{ $labels.name }} in {{ $labels.namespace }} is {{ $value | humanizeDuration }} late
          description: The last complete backup is older than the schedule allows. Run zae addon backup {{ $labels.name }}.
      - alert: ZaeBackupRepositoryDamaged
        expr: max by (namespace) (zae_addon_backup_repository_damaged) == 1
        labels: {severity: critical}
        annotations:
          summary: the backup repository of {{ $labels.namespace }} is damaged
          description: Some backups may not restore. Repair the repository, then run zae addon backups --check.
      - alert: ZaeAutoUpdateFailed
        expr: sum by (namespace, outcome) (increase(zae_portal_auto_updates_total{outcome=~"RolledBack|Failed|Interrupted"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "an automatic addon update did not succeed: {{ $labels.outcome }}"
          description: zae addon outdated and zae audit show the addon, the version and the reason.
      - alert: ZaeUpdateNeedsReview
        expr: max by (namespace, name, reason) (zae_portal_update_needs_review) == 1
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "an update of addon {{ $labels.name }} is waiting for review: {{ $labels.reason }}"
          description: Run zae addon outdated for details, and zae addon upgrade {{ $labels.name }} to review the plan.
