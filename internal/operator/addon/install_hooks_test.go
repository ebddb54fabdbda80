package addon_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/service/pruned"
)

// hookJob is the Job "setup" with a Helm hook.
func hookJob(hook string) string {
	return `apiVersion: batch/v1
kind: Job
metadata:
  name: setup
  annotations:
    helm.sh/hook: ` + hook + `
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: setup, image: "example/setup:1"}]
`
}

const (
	hookClaim = "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n"
	hookEffect = "Job/setup is an install hook, and does not run on existing data; to run it: zae addon rerun jobs setup"
)

// pushWrapper pushes the chart "jobs", whose dependency is not an addon chart and has one template.
func (h *fixture) pushWrapper(template string) {
	h.Helper()
	dir := h.TempDir()
	h.must(os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml": {Data: []byte(`{apiVersion: v2, name: jobs, version: 1.0.0, dependencies: [{name: app, version: 1.0.0}],
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: jobs}}`)},
		"values.schema.json":            {Data: []byte(`{"type":"object","properties":{"s":{"type":"string","writeOnly":true}}}`)},
		"templates/svc.yaml":            {Data: []byte("{apiVersion: v1, kind: Service, metadata: {name: jobs}, spec: {selector: {app: jobs}, ports: [{port: 80}]}}")},
		"charts/app/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: app, version: 1.0.0}")},
		"charts/app/templates/all.yaml": {Data: []byte(template)},
	}))
	h.registry.Push(dir)
}

func (h *fixture) wrapper() *v1alpha1.ZaentrumAddon { return h.addon("jobs", "jobs", "1.0.0") }

func (h *fixture) setTitle(title string) {
	h.Helper()
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"title":"` + title + `"}`) })
}

// wantHookOmitted waits until the status lists the hook with a reason, and checks that it has no Job.
func (h *fixture) wantHookOmitted(reason string) {
	h.Helper()
	run := h.waitJob(v1alpha1.JobComplete, true)
	h.waitReconciled("jobs")
	if uid := h.jobUID(); uid != "" || !strings.Contains(run.Reason, reason) {
		h.Errorf("the hook has the Job %q and the reason %q, want no Job and %q", uid, run.Reason, reason)
	}
}

// removeWrapper deletes the addon, and does the garbage collector's work.
func (h *fixture) removeWrapper() {
	h.Helper()
	a := h.getAddon("jobs")
	h.must(h.Delete(h.Context(), a))
	h.waitDeleted("jobs")
	h.collect(a.UID, &corev1.Service{Name: "jobs"}, &batchv1.Job{Name: "setup"})
	h.waitFor("the Job is collected", func() bool { return h.jobUID() == "" })
}

func TestInstallHook_RunsOnceAndOnRequest(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushWrapper(hookJob("post-install"))
	h.create(h.wrapper(), v1alpha1.PhaseReady)
	first := h.finishJob(batchv1.JobComplete)
	h.stop()
	h.start()
	h.waitReconciled("jobs")
	if uid := h.jobUID(); uid != first {
		t.Errorf("without a change, the Job has UID %q, want %q", uid, first)
	}

	proposed := h.getAddon("jobs")
	proposed.Spec.Values = rawValues(`{"title":"two"}`)
	p := h.waitPreview(h.createPreview(proposed, ""), v1alpha1.PhasePlanned).Plan
	if !slices.Contains(p.Effects, hookEffect) || fmt.Sprint(p.Changes.Removed) != "[Job/setup]" {
		t.Errorf("the plan removes %v, with the effects %q", p.Changes.Removed, p.Effects)
	}
	for _, title := range []string{"two", "three", "two"} {
		h.setTitle(title)
		h.wantHookOmitted("runs again only on request")
	}

	h.request(v1alpha1.AnnotationRerunPrefix+"setup", "2030-01-01T00:00:00Z")
	h.waitNewJob(first)
	h.finishJob(batchv1.JobComplete)
	h.setTitle("four")
	h.wantHookOmitted("runs again only on request")
}

func TestInstallHook_FailedFirstInstallRetries(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushWrapper(hookJob("post-install"))
	h.create(h.wrapper(), v1alpha1.PhaseReady)
	first := h.finishJob(batchv1.JobFailed)
	h.setTitle("two")
	h.waitNewJob(first)
}

func TestHook_OrdinaryJobsRunAtEveryChange(t *testing.T) {
	t.Parallel()
	for name, push := range map[string]func(*fixture){
		"upgrade hook": func(h *fixture) { h.pushWrapper(hookJob("post-install,pre-upgrade")) },
		"chosen by the release": func(h *fixture) {
			h.pushWrapper(hookJob(`{{ .Release.IsInstall | ternary "post-install" "pre-upgrade" }}`))
		},
		"own install hook": func(h *fixture) { h.pushChart("jobs", "1.0.0", hookJob("post-install")) },
		"own delete hook":  func(h *fixture) { h.pushChart("jobs", "1.0.0", hookJob("pre-delete")) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			push(h)
			h.create(h.wrapper(), v1alpha1.PhaseReady)
			first := h.finishJob(batchv1.JobComplete)
			h.setTitle("two")
			h.waitNewJob(first)
		})
	}
}

func TestDeleteHook_IsCheckedButNeverCreated(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushWrapper(hookJob("pre-delete") + "      hostNetwork: {{ .Values.hostNetwork | default false }}\n")
	status := h.create(h.wrapper(), v1alpha1.PhaseReady).Status
	if h.jobUID() != "" || len(status.Jobs) > 0 || fmt.Sprint(status.Plan.Objects) != "[Service/jobs]" {
		t.Errorf("the addon has the Jobs %v and the objects %v", status.Jobs, status.Plan.Objects)
	}
	if warnings := fmt.Sprint(status.Plan.Warnings); !strings.Contains(warnings, "hook of a wrapped chart never runs") {
		t.Errorf("warnings: %s", warnings)
	}

	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"app":{"hostNetwork":true}}`) })
	h.waitMessage("jobs", v1alpha1.PhaseFailed, "hostNetwork")
}

func TestInstallHook_DoesNotRunAfterRecovery(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushWrapper(hookJob("post-install"))
	a := h.wrapper()
	a.Annotations = map[string]string{v1alpha1.AnnotationRerunPrefix + "setup": "2020-01-01T00:00:00Z"} // of the lost addon
	h.must(h.Create(t.Context(), a, client.FieldOwner(v1alpha1.RestoreFieldManager)))
	h.wantHookOmitted("not run on existing data")
	h.setTitle("two")
	h.wantHookOmitted("not run on existing data")
}

func TestInstallHook_AdoptionDeletesOnlyTheReleasesJob(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushWrapper(hookJob("post-install"))
	leftover := &batchv1.Job{
		Namespace: h.namespace, Name: "setup", Annotations: map[string]string{"helm.sh/hook": "post-install"},
	}
	leftover.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "setup", Image: "example/setup:1"}}}
	h.must(h.Create(t.Context(), leftover))
	a := h.wrapper()
	a.Annotations = map[string]string{v1alpha1.AnnotationAdopt: "helm:jobs"}
	h.must(h.Create(t.Context(), a))
	h.waitMessage("jobs", v1alpha1.PhaseFailed, "no record of release jobs lists it")
	if h.jobUID() != string(leftover.UID) {
		t.Fatal("a Job that the release does not record was deleted")
	}

	h.createReleaseRecord("jobs", "Job", "setup")
	h.setTitle("two")
	h.wantHookOmitted("not run on existing data")
	h.request(v1alpha1.AnnotationRerunPrefix+"setup", "2030-01-01T00:00:00Z")
	h.waitNewJob(string(leftover.UID))
}

func TestInstallHook_OnKeptVolume(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		firstRun batchv1.JobConditionType
		deletes  client.Object // after the removal
		runs     bool
	}{
		"completed":      {firstRun: batchv1.JobComplete},
		"pending":        {firstRun: batchv1.JobFailed, runs: true},
		"record deleted": {firstRun: batchv1.JobComplete, deletes: recordObject("", "jobs")},
		"PVC deleted":    {firstRun: batchv1.JobComplete, deletes: &corev1.PersistentVolumeClaim{Name: "data"}, runs: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushWrapper(hookJob("post-install") + hookClaim)
			a := h.wrapper()
			a.Annotations = map[string]string{v1alpha1.AnnotationKeepData: "true"}
			h.create(a, v1alpha1.PhaseReady)
			first := h.finishJob(tc.firstRun)
			h.removeWrapper()
			if tc.deletes != nil {
				h.edit(tc.deletes, tc.deletes.GetName(), `{"metadata":{"finalizers":null}}`)
				h.must(h.Delete(t.Context(), tc.deletes))
			}

			h.must(h.Create(t.Context(), h.wrapper()))
			if tc.runs {
				h.waitNewJob(first)
			} else {
				h.wantHookOmitted("not run on existing data")
			}
		})
	}
}

// The addon has no finalizer, and is suspended when its hook completes.
func TestInstallHook_OnKeptDatabase(t *testing.T) {
	t.Parallel()
	database := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}
	deleteService := func(h *fixture) {
		h.edit(h.mainService(), "main", `{"metadata":{"finalizers":null}}`)
		h.must(h.Delete(h.Context(), h.mainService()))
	}
	recreate := func(spec, status map[string]any) func(*fixture) {
		return func(h *fixture) {
			deleteService(h)
			service := h.mainService()
			service.Object["spec"] = spec
			h.must(h.Create(h.Context(), service))
			service.Object["status"] = status
			h.must(h.Status().Update(h.Context(), service))
		}
	}
	none := map[string]any{}
	for name, tc := range map[string]struct {
		afterRemoval func(*fixture)
		runs         bool
	}{
		"same service": {afterRemoval: func(*fixture) {}},
		"recreated":    {afterRemoval: recreate(none, none), runs: true},
		"taken back":   {afterRemoval: recreate(none, map[string]any{"takenBack": true})},
		"adopted":      {afterRemoval: recreate(map[string]any{"mode": "adopt", "adopt": map[string]any{"name": "main"}}, none)},
		"pruned": {afterRemoval: func(h *fixture) {
			deleteService(h)
			h.must(h.Create(h.Context(), pruned.Record{Service: database.String()}.ConfigMap(h.namespace)))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushWrapper(hookJob("post-install"))
			service := h.mainService()
			h.must(h.Create(t.Context(), service))
			h.secret(database.ConnectionSecretName(), "", nil)
			h.secret(database.BindingSecretName("jobs"), "jobs", map[string]string{servicesv1.KeyURI: canary})
			bound := func() *v1alpha1.ZaentrumAddon {
				a := h.wrapper()
				a.Spec.ValuesFrom = []v1alpha1.ValuesSource{servicesv1.Binding{Path: "s", Service: database, Key: servicesv1.KeyURI}.ValuesSource("jobs")}
				return a
			}
			h.create(bound(), v1alpha1.PhaseReady)
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
			h.waitPhase("jobs", v1alpha1.PhasePlanned)
			first := h.finishJob(batchv1.JobComplete)
			h.removeWrapper()
			removedAt := h.record("jobs").UpdatedAt
			h.waitFor("the next second, because timestamps have no fractions", func() bool { return time.Since(removedAt.Time) > time.Second })
			tc.afterRemoval(h)

			h.must(h.Create(t.Context(), bound()))
			if tc.runs {
				h.waitNewJob(first)
			} else {
				h.wantHookOmitted("not run on existing data")
			}
		})
	}
}
