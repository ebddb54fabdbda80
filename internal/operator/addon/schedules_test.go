package addon_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/test/tier"
)

func TestSchedule_IsAppliedAsACronJob(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.scheduledAddon(`{}`, "")
	requestReport(a) // as in a restored addon
	h.wantDiff(h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned), "create CronJob/report", `report spec.schedule:  > "30 1 1 1 *"`)

	installed := h.create(a, v1alpha1.PhaseReady)
	if len(installed.Status.Schedules) != 1 {
		t.Fatalf("the first Ready status has the schedules %v", installed.Status.Schedules)
	}
	h.waitSuspendedFor("")
	h.waitReconciled("shop")

	cronJob := h.cronJob()
	spec := cronJob.Spec
	if spec.Schedule != "30 1 1 1 *" || *spec.TimeZone != "Asia/Tokyo" || spec.ConcurrencyPolicy != batchv1.ForbidConcurrent {
		t.Errorf("the CronJob has the spec %+v", spec)
	}
	pod := spec.JobTemplate.Spec.Template
	if pod.Labels[v1alpha1.LabelAddon] != "shop" || !*pod.Spec.SecurityContext.RunAsNonRoot || spec.JobTemplate.Spec.TTLSecondsAfterFinished != nil {
		t.Errorf("the runs are not decorated like a Job: %+v", spec.JobTemplate)
	}
	if !metav1.IsControlledBy(cronJob, installed) || h.exists(&batchv1.Job{}, "report") || len(h.manualRuns()) > 0 {
		t.Error("the addon does not control the CronJob, or a Job was started")
	}
	if next := installed.Status.Schedules[0].NextRunTime.UTC().Format("01-02 15:04"); next != "12-31 16:30" {
		t.Errorf("the next run is at %s in UTC", next)
	}
	h.wantUndisturbed()

	a.Spec.Values = rawValues(`{"schedule":"0 2 1 1 *","tag":2}`)
	preview := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned)
	h.wantDiff(preview, `report spec.schedule: "30 1 1 1 *" > "0 2 1 1 *"`)
	wantFields := []string{"spec.jobTemplate.spec.template.spec.containers[report].image", "spec.schedule"}
	if changes := preview.Plan.Changes; len(changes.Images) != 1 || !slices.Equal(changes.Modified[0].Fields, wantFields) {
		t.Errorf("the changes are %+v", changes)
	}
}

func TestSchedule_FollowsTheAnnotation(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()

	h.change("shop", withValues(`{"paused":true}`))
	h.waitSuspendedFor(v1alpha1.SuspendedByChart)

	h.change("shop", withValues(`{"once":true}`))
	h.waitFor("a Job replaces the CronJob", func() bool {
		return h.exists(&batchv1.Job{}, "report") && !h.exists(&batchv1.CronJob{}, "report") && len(h.getAddon("shop").Status.Schedules) == 0
	})

	long := strings.Repeat("report-", 8) + "monthly"
	h.change("shop", withValues(`{"name":"`+long+`"}`))
	h.waitSchedule("the chart's name", func(s v1alpha1.ScheduledJob) bool { return s.Name == long })
	if !h.exists(&batchv1.CronJob{}, schedule.CronJobName(long)) || h.exists(&batchv1.Job{}, "report") {
		t.Error("no CronJob with a shortened name has replaced the Job")
	}

	h.change("shop", withValues(`{"schedule":"at night"}`))
	h.waitMessage("shop", v1alpha1.PhaseFailed, "invalid schedule: use five cron fields")
	if !h.exists(&batchv1.CronJob{}, schedule.CronJobName(long)) {
		t.Error("the refused change deleted the CronJob")
	}
}

func TestSchedule_RedactsAShortenedSecretName(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("shop", "1.0.0", strings.Replace(reportJob, `.Values.name | default "report"`, `.Values.s | sha256sum | trunc 60 | printf "r%s"`, 1))
	h.secret("zaentrum-addon-shop-values-a", "shop", map[string]string{"s": canary})
	a := h.addon("shop", "shop", "1.0.0")
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-shop-values-a", ValuesKey: "s", TargetPath: "s"}}

	status := h.create(a, v1alpha1.PhaseReady).Status
	derived := fmt.Sprintf("%.10x", sha256.Sum256([]byte(canary)))
	if text := fmt.Sprintf("%+v %+v", status.Schedules, status.Plan); len(status.Schedules) != 1 || strings.Contains(text, derived) {
		t.Errorf("the status is %s", text)
	}
}

// The schedules and zones that the guardrails accept are those that the API server accepts.
func TestSchedule_ValidationMatchesTheAPIServer(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	check := func(expression, zone string, valid bool) {
		cronJob := &batchv1.CronJob{Namespace: h.namespace, Name: "probe", Spec: h.cronJob().Spec}
		cronJob.Spec.Schedule = expression
		cronJob.Spec.TimeZone = &zone
		if err := h.Create(t.Context(), cronJob, client.DryRunAll); (err == nil) != valid {
			t.Errorf("%q in %q: zae accepts it: %t; the API server returns %v", expression, zone, valid, err)
		}
	}
	for _, expression := range []string{
		"30 1 * * *", "*/5 * * * *", "0 0 31 2 *", "0 9 ? JAN-MAR mon,FRI", " 0  0 * * * ", "@daily", "@midnight", "@every 90m", "@every 1ms",
		"", "daily", "@reboot", "* * * *", "0 0 0 * * *", "60 * * * *", "0 0 * * 7", "0 0 L * *", "*/0 * * * *", "5-1 * * * *",
		"TZ=UTC 0 0 * * *", "CRON_TZ=Europe/Zurich 0 0 * * *",
	} {
		check(expression, "UTC", schedule.Validate(expression) == nil)
	}
	for _, zone := range []string{
		"UTC", "Etc/GMT+5", "Europe/Zurich", "America/Argentina/Buenos_Aires", "America/Port-au-Prince", "CET",
		"", "Local", "local", "europe/zurich", "Europe/", "/UTC", "../UTC", "Europe//Zurich", "Mars/Olympus", "+01:00", "UTC ",
	} {
		check("@daily", zone, schedule.ValidateTimeZone(zone) == nil)
	}
}

func TestSchedule_FailureLastsUntilASuccess(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()

	first := h.startRun("1")
	h.waitLastRun(first, v1alpha1.JobRunning)
	h.wantUndisturbed()
	for request, want := range map[operation.Request]bool{operation.Backup: true, operation.Copy: true, operation.Change: false} {
		if blocker := operation.Check(h.getAddon("shop"), request); (blocker != nil) != want {
			t.Errorf("request %d during a run: got %v", request, blocker)
		}
	}

	h.finishRun(first, batchv1.JobFailed)
	h.waitLastRun(first, v1alpha1.JobFailed)
	h.deleteRun(first)
	second := h.startRun("2")
	if s := h.waitLastRun(second, v1alpha1.JobRunning); s.FailedRun == nil || s.FailedRun.Reason != "BackoffLimitExceeded" {
		t.Errorf("during the next run, the failure is %+v", s.FailedRun)
	}

	h.stop()
	h.finishRun(second, batchv1.JobComplete)
	h.start()
	if s := h.waitLastRun(second, v1alpha1.JobComplete); s.FailedRun != nil {
		t.Errorf("after a success, the failure is %+v", s.FailedRun)
	}
	h.wantUndisturbed()
}

func TestSchedule_ChangeEndsARunThatCannotStart(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	run := h.startRun("1")
	h.setWaiting(h.pod("report-1-a", "Job", run.Name, run.UID, run.Spec.Template), "InvalidImageName", "")
	h.waitSchedule("a failure", func(s v1alpha1.ScheduledJob) bool { return s.FailedRun != nil && s.Running() })
	h.wantUndisturbed()

	h.change("shop", withValues(`{"tag":2}`))
	h.waitSchedule("the failure without its run", func(s v1alpha1.ScheduledJob) bool { return s.FailedRun != nil && !s.Running() })
	if h.exists(&batchv1.Job{}, run.Name) {
		t.Error("the run still blocks the schedule")
	}
}

func TestSchedule_RerunOverlapsNoRun(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	scheduled := h.startRun("1")
	h.change("shop", requestReport)
	h.waitSuspendedFor(v1alpha1.SuspendedForRerun)
	h.waitReconciled("shop")
	if len(h.manualRuns()) > 0 {
		t.Fatal("the rerun started during a run")
	}

	h.finishRun(scheduled, batchv1.JobComplete)
	manual := h.waitManualRun()
	if s := h.waitLastRun(manual, v1alpha1.JobRunning); s.RerunAt == nil || !*h.cronJob().Spec.Suspend {
		t.Errorf("during the rerun, the schedule is %+v", s)
	}

	h.stop()
	h.finishRun(manual, batchv1.JobComplete)
	h.start()
	h.waitSuspendedFor("")

	h.deleteRun(manual)
	h.waitSchedule("the deleted run", func(s v1alpha1.ScheduledJob) bool { return s.LastRun.Deleted })
	h.waitReconciled("shop")
	if len(h.manualRuns()) > 0 {
		t.Error("one request started a second run")
	}
	h.wantUndisturbed()
}

func TestSchedule_RejectedRerunResumesTheSchedule(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	h.api.hook(func(r *http.Request) *http.Response {
		if r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/jobs") {
			return status(http.StatusForbidden, "Forbidden")
		}
		return nil
	})
	h.change("shop", requestReport)
	h.waitSchedule("a failure", func(s v1alpha1.ScheduledJob) bool { return s.FailedRun != nil && s.FailedRun.RerunAt != nil })
	h.waitSuspendedFor("")
}

func TestSchedule_StopWaitsForTheRun(t *testing.T) {
	t.Parallel()
	const name = "zaentrum-addon-shop-values-a"
	h := newFixture(t)
	secret := h.secret(name, "shop", map[string]string{"s": canary})
	h.create(h.scheduledAddon(`{}`, deployment("shop", "shop", "1")), v1alpha1.PhaseInstalling)
	h.rollout("shop", 1, 1)
	h.waitPhase("shop", v1alpha1.PhaseReady)
	run := h.startRun("1")
	acknowledged := func() bool { return h.exists(secret, name) && secret.Annotations[v1alpha1.AnnotationStopped] != "" }

	h.edit(secret, name, fmt.Sprintf(`{"metadata":{"annotations":{%q:"postgres/main:a"}}}`, v1alpha1.AnnotationStop))
	h.waitMessage("shop", v1alpha1.PhaseReady, "waiting for Job/report-1")
	h.waitSuspendedFor(v1alpha1.SuspendedForStop)
	web := &appsv1.Deployment{}
	if !h.exists(web, "shop") || *web.Spec.Replicas != 1 || acknowledged() {
		t.Fatal("the addon was stopped during the run")
	}

	h.finishRun(run, batchv1.JobComplete)
	h.waitFor("the stop is acknowledged", acknowledged)
	h.edit(&batchv1.CronJob{}, "report", `{"spec":{"suspend":false}}`)
	h.waitSuspendedFor(v1alpha1.SuspendedForStop)

	h.stop()
	h.must(h.Delete(t.Context(), secret))
	h.start()
	h.waitSuspendedFor("")
}

func TestSchedule_WaitingBackupSuspendsIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.secret("backups", "", map[string]string{"RESTIC_PASSWORD": canary})
	h.installScheduled()
	run := h.startRun("1")
	h.waitLastRun(run, v1alpha1.JobRunning)

	task := &v1alpha1.ZaentrumBackupTask{
		Namespace: h.namespace, Name: "nightly",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionBackup, Addon: "shop"},
	}
	h.must(h.Create(t.Context(), task))
	h.waitFor("the backup waits for the run", func() bool {
		return h.exists(task, task.Name) && strings.Contains(task.Status.Message, "is running the Job report")
	})
	h.waitSuspendedFor(v1alpha1.SuspendedForBackup)

	generation := h.cronJob().Generation
	h.stop()
	h.start()
	h.waitReconciled("shop")
	if h.cronJob().Generation != generation {
		t.Error("a restart resumed the schedule")
	}

	h.finishRun(run, batchv1.JobComplete)
	h.waitFor("the backup starts", func() bool { return h.exists(task, task.Name) && task.Status.Phase != v1alpha1.BackupPending })
	h.must(h.Delete(t.Context(), task))
	h.waitSuspendedFor("")
}

func TestSchedule_IsSuspendedUntilThePreUpgradeJobCompletes(t *testing.T) {
	t.Parallel()
	const migration = `apiVersion: batch/v1
kind: Job
metadata: {name: setup, annotations: {helm.sh/hook: pre-upgrade}}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: setup, image: "example/setup:{{ .Values.tag }}"}]
---
`
	h := newFixture(t)
	h.create(h.scheduledAddon(`{"tag":1}`, migration+deployment("shop", "shop", "{{ .Values.tag }}")), v1alpha1.PhaseInstalling)
	h.rollout("shop", 1, 1)
	previous := h.endJob(batchv1.JobComplete)
	h.waitFor("the addon is healthy", func() bool { return h.getAddon("shop").Status.Healthy() })
	image := func() string { return h.cronJob().Spec.JobTemplate.Spec.Template.Spec.Containers[0].Image }
	upgrade := func(values string) {
		h.change("shop", withValues(values))
		h.waitFor("the next migration", func() bool { return !slices.Contains([]string{"", previous}, h.jobUID()) })
		if !*h.cronJob().Spec.Suspend {
			t.Error("the migration started before the schedule was suspended")
		}
	}

	upgrade(`{"tag":2}`)
	previous = h.endJob(batchv1.JobFailed)
	h.waitPhase("shop", v1alpha1.PhaseDegraded)
	h.waitSuspendedFor(v1alpha1.SuspendedForUpgrade)
	if image() != "example/report:1" {
		t.Errorf("after a failed migration, the runs have the image %s", image())
	}

	upgrade(`{"tag":3}`)
	h.endJob(batchv1.JobComplete)
	h.waitSuspendedFor("")
	if image() != "example/report:3" {
		t.Errorf("the schedule was resumed with the image %s", image())
	}
}

func TestSchedule_DriftIsCorrected(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	run := h.startRun("1")
	h.finishRun(run, batchv1.JobFailed)
	h.waitLastRun(run, v1alpha1.JobFailed)

	h.edit(&batchv1.CronJob{}, "report", `{"spec":{"schedule":"@hourly","suspend":true}}`)
	h.waitFor("the schedule is reverted", func() bool { return h.cronJob().Spec.Schedule == "30 1 1 1 *" })
	h.waitSuspendedFor("")

	deleted := h.cronJob()
	h.must(h.Delete(t.Context(), deleted))
	s := h.waitSchedule("a new CronJob", func(s v1alpha1.ScheduledJob) bool { return s.CronJobUID != deleted.UID })
	h.waitSuspendedFor("")
	if s.FailedRun == nil {
		t.Error("recreating the CronJob resolved the failure")
	}
}

func TestSchedule_AdoptsARestoredCronJob(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installScheduled()
	h.stop()
	h.must(h.Delete(t.Context(), h.getAddon("shop")))
	h.edit(&corev1.Service{}, "shop", `{"metadata":{"ownerReferences":null}}`)
	h.edit(&batchv1.CronJob{}, "report", `{"metadata":{"ownerReferences":null},"spec":{"suspend":true}}`)
	restored := h.cronJob()

	a := h.addon("shop", "shop", "1.0.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationAdopt: v1alpha1.AdoptRestored}
	h.start()
	adopter := h.create(a, v1alpha1.PhaseReady)
	h.waitSuspendedFor("")
	if adopted := h.cronJob(); adopted.UID != restored.UID || !metav1.IsControlledBy(adopted, adopter) {
		t.Errorf("the CronJob has the owners %v", adopted.OwnerReferences)
	}
}

func TestSchedule_FinishedRunReleasesADeletedClaim(t *testing.T) {
	t.Parallel()
	const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reports},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	h := newFixture(t)
	h.create(h.scheduledAddon(`{"claim":true}`, claim), v1alpha1.PhaseReady)
	run := h.startRun("1")
	h.finishRun(run, batchv1.JobFailed)
	h.waitLastRun(run, v1alpha1.JobFailed)

	h.must(h.Delete(t.Context(), &corev1.PersistentVolumeClaim{Namespace: h.namespace, Name: "reports"}))
	h.waitSchedule("the failure without its Job", func(s v1alpha1.ScheduledJob) bool { return s.FailedRun != nil && s.FailedRun.Deleted })
}

func TestSchedule_RunWaitsForItsNetworkPolicies(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps, withImage, withVPN)
	a := h.scheduledAddon(`{"vpn":true}`, "")
	a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	h.must(h.Create(t.Context(), a))
	h.waitSuspendedFor("")
	for _, policy := range []string{v1alpha1.VPNPolicyName("shop"), v1alpha1.IngressPolicyName("shop")} {
		if !h.exists(&networkingv1.NetworkPolicy{}, policy) {
			t.Errorf("NetworkPolicy/%s is missing", policy)
		}
	}

	h.waitReconciled("shop")
	generation := h.cronJob().Generation
	h.stop()
	h.image = "registry.example.org/zae:2"
	h.start()
	h.waitReconciled("shop")
	if h.cronJob().Generation != generation {
		t.Error("upgrading zae changed the CronJob")
	}

	run := h.startRun("1")
	if init := run.Spec.Template.Spec.InitContainers; len(init) != 1 || init[0].Image != zaeImage {
		t.Fatalf("the run has the init containers %v", init)
	}
	pod := h.pod("report-1-a", "Job", run.Name, run.UID, run.Spec.Template)
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{
		Name:  "zae-wait",
		Image: zaeImage,
		State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}},
	}}
	h.must(h.Status().Update(t.Context(), pod))

	replacement := h.waitManualRun()
	s := h.waitLastRun(replacement, v1alpha1.JobRunning)
	if len(replacement.Spec.Template.Spec.InitContainers) > 0 || h.exists(&batchv1.Job{}, run.Name) || s.FailedRun != nil {
		t.Errorf("the run was not replaced by one without zae's container: %+v", s)
	}
	h.waitFor("the event", func() bool { return len(h.eventsOf("shop", "NetworkWaitSkipped")) > 0 })
	h.finishRun(replacement, batchv1.JobComplete)
	h.waitSuspendedFor("")
}

func TestSchedule_RunsGetNoForeignTraffic(t *testing.T) {
	t.Parallel()
	service := func(name, app string) string {
		return "{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {selector: {app: " + app + "}, ports: [{port: 80}]}}"
	}
	h := newFixture(t)
	h.installScheduled()

	h.pushChart("other", "1.0.0", service("other-api", "report"))
	h.create(h.addon("other", "other", "1.0.0"), v1alpha1.PhaseFailed)
	h.waitMessage("other", v1alpha1.PhaseFailed, "CronJob/report")

	h.pushChart("third", "1.0.0", strings.Replace(reportJob, "app: report", "app: shop", 1))
	third := h.addon("third", "third", "1.0.0")
	third.Spec.Values = rawValues(`{"name":"third-report"}`)
	h.create(third, v1alpha1.PhaseFailed)
	h.waitMessage("third", v1alpha1.PhaseFailed, "its pods would receive traffic for Service/shop")

	// The addon's own runs are not another workload.
	h.waitLastRun(h.startRun("1"), v1alpha1.JobRunning)
	h.pushChart("shop", "1.1.0", reportJob+service("shop-metrics", "report"))
	h.change("shop", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.1.0" })
	h.waitPhase("shop", v1alpha1.PhaseReady)
}

func TestSchedule_OnlyItNeedsThePermission(t *testing.T) {
	t.Parallel()
	all := []string{"get", "list", "watch", "create", "patch", "delete"}
	for _, verbs := range tier.Pick([][]string{all}, [][]string{all, {"watch"}, {"patch"}, {"create"}}) {
		t.Run(strings.Join(verbs, ","), func(t *testing.T) {
			t.Parallel()
			rules := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules
			h := newFixture(t, func(h *fixture) {
				earlier := rules
				for _, verb := range verbs {
					earlier = withoutOwner(earlier, granted{verb, "cronjobs.batch"})
				}
				h.grant(earlier)
				h.bind(h.namespace)
				h.as = "system:serviceaccount:" + h.namespace + ":zae-operator"
			})
			h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseInstalling)

			h.create(h.scheduledAddon(`{}`, ""), v1alpha1.PhaseFailed)
			message := h.getAddon("shop").Status.Message
			if !strings.Contains(message, "permission to") || !strings.Contains(message, "cronjobs.batch") || h.exists(&corev1.Service{}, "shop") {
				t.Fatalf("the chart was applied, or the permission is not named: %q", message)
			}

			h.grant(rules)
			h.waitSuspendedFor("")
			h.change("shop", requestReport)
			h.waitManualRun()
			h.change("shop", withValues(`{"once":true}`))
			h.waitFor("the CronJob is pruned", func() bool { return !h.exists(&batchv1.CronJob{}, "report") })
		})
	}
}
