package addon_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/test/wait"
)

// migratingChart has the pre-upgrade Job "setup", and a Deployment for each name in .Values.deployments. The primary Service
// selects those whose names start with "web". The Job and the Deployment "web" share a PVC.
const migratingChart = `{{- $tag := .Values.tag | default 1 }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {tag: "{{ $tag }}"}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: worker}, spec: {selector: {app: worker}, ports: [{port: 8{{ $tag }}}]}}
{{- range .Values.deployments | default (list "web" "worker") }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ . }}}
spec:
  strategy: {type: {{ $.Values.strategy | default "RollingUpdate" }}}
  selector: {matchLabels: {name: {{ . }}}}
  template:
    metadata: {labels: {name: {{ . }}, app: {{ hasPrefix "web" . | ternary "jobs" . }}}}
    spec:
      containers: [{name: c, image: "example/x:{{ $tag }}"}]
      {{- if eq . "web" }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      {{- end }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: setup, image: "example/x:{{ $tag }}"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
{{- if .Values.report }}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "example/x:1"}]}}}}
{{- end }}
`

// installMigrating installs migratingChart as the addon "jobs", and waits until its revision is healthy.
func (h *fixture) installMigrating(edits ...func(*v1alpha1.ZaentrumAddon)) {
	h.Helper()
	h.pushChart("jobs", "1.0.0", migratingChart)
	a := h.wrapper()
	for _, edit := range edits {
		edit(a)
	}
	h.create(a, v1alpha1.PhaseInstalling)
	h.wantTags("web:1 worker:1") // a first install does not wait

	h.rollout("web", 1, 1)
	h.rollout("worker", 1, 1)
	h.endJob(batchv1.JobComplete)
	h.waitFor("the revision is healthy", func() bool { return h.getAddon("jobs").Status.History[0].Ready })
}

// deploymentTags lists the Deployments with the tags of their images. One that is scaled to zero has a minus sign.
func (h *fixture) deploymentTags() string {
	h.Helper()
	var tags []string
	for _, name := range []string{"cache", "web", "web2", "worker"} {
		var d appsv1.Deployment
		if !h.exists(&d, name) {
			continue
		}
		tag := name + strings.TrimPrefix(d.Spec.Template.Spec.Containers[0].Image, "example/x")
		if *d.Spec.Replicas == 0 {
			tag += "-"
		}
		tags = append(tags, tag)
	}
	return strings.Join(tags, " ")
}

func (h *fixture) waitTags(want string) {
	h.Helper()
	wait.For(h, func() error {
		if got := h.deploymentTags(); got != want {
			return fmt.Errorf("the Deployments are %q, want %q", got, want)
		}
		return nil
	})
}

// wantTags checks the Deployments after one more full reconcile.
func (h *fixture) wantTags(want string) {
	h.Helper()
	h.waitReconciled("jobs")
	if got := h.deploymentTags(); got != want {
		h.Fatalf("the Deployments are %q, want %q", got, want)
	}
}

// startMigration runs a step, and waits until a new run of the Job is in the status.
func (h *fixture) startMigration(step func()) {
	h.Helper()
	previous := h.jobUID()
	step()
	h.waitFor("the Job runs again", func() bool {
		uid := h.jobUID()
		running := slices.ContainsFunc(h.getAddon("jobs").Status.Jobs, func(j v1alpha1.JobRun) bool {
			return j.Name == "setup" && j.State == v1alpha1.JobRunning
		})
		return uid != "" && uid != previous && running
	})
}

func (h *fixture) migrateTo(values string) {
	h.Helper()
	h.startMigration(func() { h.change("jobs", withValues(values)) })
}

func (h *fixture) failMigration() {
	h.Helper()
	h.endJob(batchv1.JobFailed)
	h.waitMessage("jobs", v1alpha1.PhaseDegraded, "Job/setup failed")
}

// rollBackMigration changes the spec as the API server does for a rollback.
func (h *fixture) rollBackMigration(revision int, values string) {
	h.Helper()
	h.startMigration(func() {
		h.change("jobs", func(a *v1alpha1.ZaentrumAddon) {
			a.Spec.Values = rawValues(values)
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRollback, fmt.Sprintf("%d:%d", a.Generation+1, revision))
		})
	})
}

func (h *fixture) workerPort() int32 {
	h.Helper()
	var s corev1.Service
	h.must(h.Get(h.Context(), h.key("worker"), &s))
	return s.Spec.Ports[0].Port
}

func TestPreUpgrade_AppliesTheRestAfterTheJob(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	const values = `{"tag":2,"deployments":["cache","web","web2"],"report":true}`

	proposed := h.getAddon("jobs")
	proposed.Spec.Values = rawValues(values)
	p := h.waitPreview(h.createPreview(proposed, ""), v1alpha1.PhasePlanned).Plan
	if effect := plan.Find(p, func(d v1alpha1.PlanDetail) bool { return d.ID == v1alpha1.DetailRunsFirst }); !strings.HasPrefix(effect, "Job/setup") {
		t.Errorf("the plan does not show the order: %q", p.Effects)
	}

	h.migrateTo(values)
	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the pre-upgrade Job/setup")
	h.wantTags("cache:2 web:1 worker:1")
	var settings corev1.ConfigMap
	h.must(h.Get(t.Context(), h.key("settings"), &settings))
	hasReport := h.exists(&batchv1.Job{}, "report")
	if settings.Data["tag"] != "2" || h.workerPort() != 81 || hasReport {
		t.Errorf("during the Job: ConfigMap %v, port %d, other Job %t; want only the ConfigMap changed", settings.Data, h.workerPort(), hasReport)
	}
	if history := h.getAddon("jobs").Status.History; len(history) != 2 || history[0].Ready || !history[1].Ready {
		t.Errorf("the new revision is not recorded as unhealthy: %+v", history)
	}

	h.endJob(batchv1.JobComplete)
	h.waitTags("cache:2 web:2 web2:2")
	h.waitFor("the wait has ended", func() bool { return h.getAddon("jobs").Status.PreUpgrade == nil })
	status := h.getAddon("jobs").Status
	if h.workerPort() != 82 || !h.exists(&batchv1.Job{}, "report") || len(status.History) != 2 || status.AwaitsPreUpgrade() {
		t.Errorf("after the Job: port %d, Jobs %v, history %+v", h.workerPort(), status.Jobs, status.History)
	}
}

func TestPreUpgrade_FailedJobChangesNoDeployment(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		next func(*fixture)
		want string
	}{
		"rerun":      {func(h *fixture) { h.request(v1alpha1.AnnotationRerunPrefix+"setup", "2030-01-01T00:00:00Z") }, "web:2 worker:2"},
		"new change": {func(h *fixture) { h.change("jobs", withValues(`{"tag":3}`)) }, "web:3 worker:3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.installMigrating()
			h.migrateTo(`{"tag":2}`)
			h.failMigration()
			h.deleteJob()
			h.waitMessage("jobs", v1alpha1.PhaseDegraded, "was deleted")
			h.wantTags("web:1 worker:1")
			if blocker := operation.Check(h.getAddon("jobs"), operation.Rotation); blocker == nil || !strings.Contains(blocker.Exit, "rerun jobs setup") {
				t.Errorf("a rotation is blocked by %v, want the failed Job", blocker)
			}

			h.startMigration(func() { tc.next(h) })
			h.wantTags("web:1 worker:1")
			h.endJob(batchv1.JobComplete)
			h.waitTags(tc.want)
		})
	}
}

func TestPreUpgrade_Rollback(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.migrateTo(`{"tag":2}`)
	h.failMigration()

	h.rollBackMigration(1, `{}`)
	h.waitPhase("jobs", v1alpha1.PhaseReady)
	var web appsv1.Deployment
	if h.exists(&web, "web"); web.Generation != 1 {
		t.Errorf("after the rollback, the Deployment has generation %d, want 1", web.Generation)
	}

	h.rollBackMigration(2, `{"tag":2}`) // its migration never succeeded
	h.wantTags("web:1 worker:1")
	h.endJob(batchv1.JobComplete)
	h.waitTags("web:2 worker:2")
	h.rollout("web", 1, 1)
	h.rollout("worker", 1, 1)

	h.rollBackMigration(1, `{}`)
	h.waitTags("web:1 worker:1")
}

func TestPreUpgrade_DeploymentWithoutReadyPodChangesAtOnce(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.rollout("worker", 1, 0)
	h.waitPhase("jobs", v1alpha1.PhaseDegraded)

	h.migrateTo(`{"tag":2}`)
	h.waitPhase("jobs", v1alpha1.PhaseInstalling)
	h.wantTags("web:1 worker:2")
	if port := h.workerPort(); port != 82 {
		t.Errorf("its Service has port %d, want 82", port)
	}

	h.rollout("web", 1, 0) // too late
	h.wantTags("web:1 worker:2")
}

func TestPreUpgrade_SurvivesRestartAndDrift(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.migrateTo(`{"tag":2}`)
	job := h.jobUID()

	h.stop()
	h.edit(&appsv1.Deployment{}, "web", `{"spec":{"template":{"spec":{"containers":[{"name":"c","image":"example/x:edited"}]}}}}`)
	for _, o := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}} {
		h.exists(o, "worker")
		h.must(h.Delete(t.Context(), o))
	}
	h.start()
	h.wantTags("web:edited")
	if h.jobUID() != job {
		t.Error("the restart has replaced the Job")
	}

	h.endJob(batchv1.JobComplete)
	h.waitTags("web:2 worker:2")
}

// stopForBackup requests a stop as a backup does, and simulates it. The result ends the request.
func (h *fixture) stopForBackup() (release func()) {
	h.Helper()
	request := h.secret("zaentrum-addon-jobs-stop-1", "jobs", nil)
	h.edit(&corev1.Secret{}, request.Name, fmt.Sprintf(`{"metadata":{"annotations":{%q:"backup/b:1"}}}`, v1alpha1.AnnotationStop))
	h.waitTags("web:1- worker:1-")
	h.rollout("web", 0, 0)
	h.rollout("worker", 0, 0)
	return func() { h.must(h.Delete(h.Context(), request)) }
}

func TestPreUpgrade_OldVersionStartsAgainAfterTheBackup(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.installMigrating()
	first := h.jobUID()
	h.rollout("worker", 1, 0)
	h.waitPhase("jobs", v1alpha1.PhaseDegraded)

	h.change("jobs", withValues(`{"tag":2}`))
	waitsForBackup := func() bool { return h.getAddon("jobs").BackupWait() == v1alpha1.ReasonBackupFailed }
	h.waitFor("the change waits for its backup", waitsForBackup)
	release := h.stopForBackup()
	h.waitFor("the status reports the stop", func() bool { return h.getAddon("jobs").Stopped() })
	release()
	h.waitFor("the change waits again", waitsForBackup)
	h.must(h.Create(t.Context(), &v1alpha1.ZaentrumBackupTask{
		Namespace: h.namespace, Name: "skip",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionSkip, Addon: "jobs"},
	}))

	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the deployed version to become ready")
	h.wantTags("web:1 worker:1")
	if h.jobUID() != first {
		t.Fatal("the Job was replaced before the old version had started")
	}

	h.startMigration(func() { h.rollout("web", 1, 1) })
	h.wantTags("web:1 worker:2")
}

func TestPreUpgrade_ChangeDuringAStopStillWaits(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	release := h.stopForBackup()
	h.change("jobs", withValues(`{"tag":2}`))
	release()
	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the deployed version to become ready")

	h.startMigration(func() {
		h.rollout("web", 1, 1)
		h.rollout("worker", 1, 1)
	})
	h.wantTags("web:1 worker:1")
}

func TestPreUpgrade_StopsRecreateDeploymentThatSharesThePVC(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating(withValues(`{"strategy":"Recreate"}`))
	stopFor := func(step func()) {
		step()
		h.waitTags("web:1- worker:1")
		h.waitReconciled("jobs")
		if h.jobUID() != "" {
			t.Fatal("there is a Job, although the Deployment still has a pod")
		}
		h.startMigration(func() { h.rollout("web", 0, 0) })
		h.wantTags("web:1- worker:1")
	}

	stopFor(func() { h.change("jobs", withValues(`{"strategy":"Recreate","tag":2}`)) })
	h.failMigration()
	h.wantTags("web:1 worker:1")
	h.rollout("web", 1, 1)

	// A later change that is refused does not prolong the stop.
	stopFor(func() { h.change("jobs", withValues(`{"strategy":"Recreate","tag":3}`)) })
	h.change("jobs", withValues(`{"strategy":"Invalid","tag":4}`))
	h.waitPhase("jobs", v1alpha1.PhaseFailed)
	h.wantTags("web:1- worker:1")
	h.endJob(batchv1.JobFailed)
	h.waitTags("web:1 worker:1")
	h.rollout("web", 1, 1)

	stopFor(func() { h.change("jobs", withValues(`{"strategy":"Recreate","tag":5}`)) })
	h.endJob(batchv1.JobComplete)
	h.waitTags("web:5 worker:5")
}

func TestPreUpgrade_EditedValuesObjectIsAnUpgrade(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	source := &corev1.ConfigMap{
		Namespace: h.namespace, Name: "zaentrum-addon-jobs-tag", Labels: map[string]string{v1alpha1.LabelAddon: "jobs"},
		Data: map[string]string{"tag": "1"},
	}
	h.must(h.Create(t.Context(), source))
	h.installMigrating(func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromConfigMap, Name: source.Name, ValuesKey: "tag", TargetPath: "tag"}}
	})

	h.startMigration(func() { h.edit(&corev1.ConfigMap{}, source.Name, `{"data":{"tag":"2"}}`) })
	h.wantTags("web:1 worker:1")
	h.endJob(batchv1.JobComplete)
	h.waitTags("web:2 worker:2")
}

func TestPreUpgrade_NewConnectionDoesNotWait(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	binding := h.secret(servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}.BindingSecretName("jobs"), "jobs", map[string]string{"uri": canary})
	h.installMigrating(func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: binding.Name, ValuesKey: "uri", TargetPath: "s"}}
	})

	h.startMigration(func() { h.edit(&corev1.Secret{}, binding.Name, `{"stringData":{"uri":"rotated-password"}}`) })
	var web appsv1.Deployment
	if h.exists(&web, "web"); web.Generation != 2 {
		t.Errorf("during the Job, the Deployment has generation %d, want 2", web.Generation)
	}
}

func TestPreUpgrade_RestoreDoesNotWait(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installMigrating()
	h.startMigration(func() {
		a := h.getAddon("jobs")
		before := client.MergeFrom(a.DeepCopy())
		a.Spec.Values = rawValues(`{"tag":2}`)
		h.must(h.Patch(t.Context(), a, before, client.FieldOwner(v1alpha1.RestoreFieldManager)))
	})
	h.waitTags("web:2 worker:2")
}

func TestPreUpgrade_OnlyANarrowerRouteTakesEffect(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	roles := func(names ...string) *v1alpha1.Route {
		return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: names}
	}
	migrateWith := func(values string, desired *v1alpha1.Route) *v1alpha1.Route {
		h.startMigration(func() {
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) {
				a.Spec.Values = rawValues(values)
				a.Spec.Route = desired
			})
		})
		h.wantTags("web:1 worker:1")
		return h.getAddon("jobs").DeployedRoute()
	}
	h.installMigrating(func(a *v1alpha1.ZaentrumAddon) { a.Spec.Route = roles("editors", "readers") })

	if got := migrateWith(`{"tag":2}`, roles("editors")); !got.Equal(roles("editors")) {
		t.Errorf("a narrower route: the deployed one is %s", route.Literal(got))
	}
	if got := migrateWith(`{"tag":3}`, roles("editors", "guests")); !got.Equal(roles("editors")) {
		t.Errorf("a wider route: the deployed one is %s", route.Literal(got))
	}

	h.endJob(batchv1.JobComplete)
	h.waitFor("the wider route is deployed", func() bool { return h.getAddon("jobs").DeployedRoute().Equal(roles("editors", "guests")) })
}
