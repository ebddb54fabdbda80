package addon_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// variablesChart has the Deployment "web", which reads the whole ConfigMap, and "worker", which reads one key of the Secret.
const variablesChart = `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {SIGNUP: open, THEME: light}}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {token: first, unread: one}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: jobs}}
  template:
    metadata: {labels: {app: jobs}}
    spec: {containers: [{name: c, image: "example/x:1", envFrom: [{configMapRef: {name: settings}}]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      initContainers: [{name: i, image: "example/x:1", env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: keys, key: token}}}]}]
      containers: [{name: c, image: "example/x:1"}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: setup, image: "example/setup:1", envFrom: [{configMapRef: {name: settings}}]}]}}}
`

type podTemplates map[string]corev1.PodTemplateSpec

func (h *fixture) podTemplates() podTemplates {
	h.Helper()
	templates := podTemplates{}
	for _, name := range []string{"web", "worker"} {
		var d appsv1.Deployment
		h.must(h.Get(h.Context(), h.key(name), &d))
		templates[name] = d.Spec.Template
	}
	return templates
}

// wantRolled checks which pod templates differ from earlier ones, after one more full reconcile.
func (h *fixture) wantRolled(when string, before podTemplates, want ...string) {
	h.Helper()
	h.waitReconciled("jobs")
	var got []string
	for name, template := range h.podTemplates() {
		if !equality.Semantic.DeepEqual(template, before[name]) {
			got = append(got, name)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		h.Fatalf("%s: the pods of %q are replaced, want %q", when, got, want)
	}
}

// installVariables installs variablesChart as the addon "jobs", and waits until its revision is healthy.
func (h *fixture) installVariables() podTemplates {
	h.Helper()
	h.pushVariables("1.0.0")
	h.create(h.addon("jobs", "jobs", "1.0.0"), v1alpha1.PhaseInstalling)
	h.rollout("web", 1, 1)
	h.rollout("worker", 1, 1)
	h.endJob(batchv1.JobComplete)
	h.waitFor("the revision is healthy", func() bool { return h.getAddon("jobs").Status.History[0].Ready })
	return h.podTemplates()
}

func (h *fixture) pushVariables(version string, edits ...string) {
	h.Helper()
	h.pushChart("jobs", version, strings.NewReplacer(edits...).Replace(variablesChart))
}

func (h *fixture) selectVersion(version string) {
	h.Helper()
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = version })
}

func (h *fixture) deployVersion(version string) {
	h.Helper()
	h.selectVersion(version)
	h.waitFor(version+" is applied", func() bool { return h.getAddon("jobs").Status.LastAppliedChart.Version == version })
}

func (h *fixture) settings() *corev1.ConfigMap {
	h.Helper()
	settings := &corev1.ConfigMap{}
	h.must(h.Get(h.Context(), h.key("settings"), settings))
	return settings
}

func TestVariables_RollOnlyTheirReaders(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	first := h.installVariables()
	job := h.jobUID()

	// These objects are the same as those of a release that did not track variables, so upgrading zae writes none.
	for _, annotations := range []map[string]string{first["web"].Annotations, h.settings().Annotations} {
		if text, found := annotations[v1alpha1.AnnotationVariables]; found {
			t.Errorf("a new addon has the annotation %s", text)
		}
	}

	h.pushVariables("1.0.1", "unread: one", "unread: two")
	edited := h.settings()
	edited.Data["FOREIGN"] = "added with kubectl"
	h.must(h.Update(t.Context(), edited))
	h.deployVersion("1.0.1")
	h.wantRolled("after a change of an unread key", first)

	h.pushVariables("1.1.0", "SIGNUP: open", "SIGNUP: closed")
	proposed := h.getAddon("jobs")
	proposed.Spec.Chart.Version = "1.1.0"
	p := h.waitPreview(h.createPreview(proposed, ""), v1alpha1.PhasePlanned).Plan
	rolled := slices.DeleteFunc(p.Details, func(d v1alpha1.PlanDetail) bool { return d.ID != v1alpha1.DetailRollout })
	if len(rolled) != 1 || rolled[0].Object.Name != "web" || rolled[0].Text != "rolls its pods: variables" {
		t.Errorf("got the effects %q, want a rollout of web", p.Effects)
	}
	changesOnlyKey := func(m v1alpha1.ModifiedObject) bool { return slices.Equal(m.Fields, []string{"data.SIGNUP"}) }
	if !slices.ContainsFunc(p.Changes.Modified, changesOnlyKey) {
		t.Errorf("the plan changes %v, want only the key in the ConfigMap", p.Changes.Modified)
	}
	h.deployVersion("1.1.0")
	h.wantRolled("after a change of the ConfigMap", first, "web")

	second := h.podTemplates()
	edited = h.settings()
	edited.Data["SIGNUP"] = "edited"
	h.must(h.Update(t.Context(), edited))
	h.waitFor("the drift is corrected", func() bool { return h.settings().Data["SIGNUP"] == "closed" })
	h.must(h.Delete(t.Context(), edited))
	h.waitFor("the ConfigMap is recreated", func() bool { return h.exists(&corev1.ConfigMap{}, "settings") })
	h.wantRolled("after drift", second)

	h.pushVariables("1.2.0", "SIGNUP: open", "SIGNUP: closed", "token: first", "token: second")
	h.deployVersion("1.2.0")
	h.wantRolled("after a change of the Secret", second, "worker")

	h.deployVersion("1.1.0")
	h.wantRolled("after a revert, compared with the revision that it restores", second)

	h.pushVariables("1.3.0", "SIGNUP: open, THEME: light", "SIGNUP: closed")
	h.deployVersion("1.3.0")
	h.wantRolled("after the removal of a key", second, "web")

	if h.jobUID() != job {
		t.Error("the Job ran again")
	}
	const checksum = v1alpha1.AnnotationValuesChecksum
	if got := h.podTemplates()["web"].Annotations[checksum]; got != first["web"].Annotations[checksum] {
		t.Errorf("the values checksum changed to %s", got)
	}
}

func TestVariables_SurviveAnInterruptedApply(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	before := h.installVariables()
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "deployments/web" {
			return status(http.StatusInternalServerError, "InternalError")
		}
		return nil
	})

	h.pushVariables("1.1.0", "SIGNUP: open", "SIGNUP: closed")
	h.selectVersion("1.1.0")
	h.waitFor("the ConfigMap is applied", func() bool { return h.settings().Data["SIGNUP"] == "closed" })
	h.stop()
	h.api.hook(nil)
	h.start()

	h.deployVersion("1.1.0")
	h.wantRolled("after the operator's restart", before, "web")
}

func TestVariables_WaitForThePreUpgradeJob(t *testing.T) {
	t.Parallel()
	rollBack := func(h *fixture) {
		h.failMigration()
		h.startMigration(func() {
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) {
				a.Spec.Chart.Version = "1.0.0"
				metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRollback, "3:1")
			})
		})
	}
	for name, tc := range map[string]struct {
		finish func(*fixture)
		rolled []string
	}{
		"it completes": {func(h *fixture) { h.endJob(batchv1.JobComplete) }, []string{"web"}},
		"a rollback":   {rollBack, nil},
		"a rollback after an old pod has restarted": {func(h *fixture) {
			p := h.pod("web-1-a", "ReplicaSet", "web-1", "u", h.podTemplates()["web"])
			started := &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(time.Now().Add(time.Minute))}
			p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "c", Ready: true, State: corev1.ContainerState{Running: started}}}
			h.must(h.Status().Update(h.Context(), p))
			h.stop() // the next operator has that pod in its cache
			h.start()
			rollBack(h)
		}, []string{"web"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			before := h.installVariables()
			h.pushVariables("1.1.0", "SIGNUP: open", "SIGNUP: closed", "setup:1", "setup:2")
			h.startMigration(func() { h.selectVersion("1.1.0") })
			h.wantRolled("during the Job", before)

			tc.finish(h)
			h.waitFor("the wait ends", func() bool { return !h.getAddon("jobs").Status.AwaitsPreUpgrade() })
			h.wantRolled("afterwards", before, tc.rolled...)
		})
	}
}
