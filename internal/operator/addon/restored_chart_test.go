package addon_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/test/signtest"
	"zaentrum.io/zae/internal/test/tier"
)

const staleText = "using the cached archive"

func (h *fixture) packNotes(version, renders string) *chart.Archive {
	h.Helper()
	archive, err := chart.Repack("notes", notesChart(version, renders))
	h.must(err)
	return archive
}

func (h *fixture) publishNotes(version, renders string) {
	h.Helper()
	h.registry.PushArchive("notes", version, h.packNotes(version, renders).Bytes)
}

// restoreNotes restores a backup of notes 1.0.0 that has no data, so that no pod has to run. Its chart renders the ConfigMap
// "saved". It returns the status of the finished task.
func (h *fixture) restoreNotes() v1alpha1.BackupTaskStatus {
	h.Helper()
	return h.restoreRecordedNotes(h.addon("notes", "notes", "1.0.0"))
}

// restoreRecordedNotes is restoreNotes for the addon as a backup has recorded it.
func (h *fixture) restoreRecordedNotes(recorded *v1alpha1.ZaentrumAddon) v1alpha1.BackupTaskStatus {
	h.Helper()
	h.secret("backups", "", map[string]string{"RESTIC_PASSWORD": "unused"})
	task := &v1alpha1.ZaentrumBackupTask{
		Namespace: h.namespace, Name: "restore",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Confirmed: true},
	}
	h.must(h.Create(h.Context(), task))
	h.waitFor("the task reads the repository", func() bool { return h.exists(task, task.Name) && task.Status.Message != "" })

	archive := h.packNotes("1.0.0", "saved")
	record, err := json.Marshal(map[string]any{"format": 1, "addon": recorded, "digest": archive.Digest})
	h.must(err)
	for file, data := range map[string][]byte{"target.json": record, "target.tgz": archive.Bytes} {
		blob := &corev1.Secret{Data: map[string][]byte{"data": data}}
		blob.Namespace = h.namespace
		blob.Name = fmt.Sprintf("%s%.8s-%s.000", v1alpha1.ReservedPrefix, task.UID, file)
		h.must(h.Create(h.Context(), blob))
	}

	before := client.MergeFrom(task.DeepCopy())
	task.Status.Phase = v1alpha1.BackupPending
	task.Status.Plan = &v1alpha1.RestorePlan{Backup: v1alpha1.Backup{Time: metav1.Now()}}
	h.must(h.Status().Patch(h.Context(), task, before))
	h.waitFor("the task ends", func() bool { return h.exists(task, task.Name) && task.Status.Phase.Finished() })
	return task.Status
}

// restoreNotesFromStoredChart checks that a restore sets no digest, and that the addon runs the backup's chart.
func (h *fixture) restoreNotesFromStoredChart() {
	h.Helper()
	if status := h.restoreNotes(); status.Phase != v1alpha1.BackupSucceeded || len(status.Warnings) > 0 {
		h.Fatalf("got %+v, want a restore without warnings", status)
	}
	h.waitMessage("notes", v1alpha1.PhaseReady, staleText)
	a := h.getAddon("notes")
	if a.Spec.Chart.Digest != "" || !a.Status.Plan.Chart.Stale {
		h.Fatalf("got the chart %+v and the plan %+v, want no digest, and a stale archive", a.Spec.Chart, a.Status.Plan.Chart)
	}
	h.expectDriftCorrection("saved")
}

// waitRendered reconciles notes until it has created a ConfigMap.
func (h *fixture) waitRendered(configMap string) {
	h.Helper()
	h.triggerReconcile("notes", 1)
	h.waitFor("ConfigMap "+configMap, func() bool { return h.exists(&corev1.ConfigMap{}, configMap) })
	h.waitPhase("notes", v1alpha1.PhaseReady)
}

// expectRestoredContent checks that notes reports its moved tag, and still runs the backup's chart.
func (h *fixture) expectRestoredContent() {
	h.Helper()
	h.triggerReconcile("notes", 1)
	h.waitFor("the plan reports the moved tag", func() bool {
		return strings.Contains(fmt.Sprint(h.getAddon("notes").Status.Plan.Warnings), "keeping the restored content")
	})
	h.expectDriftCorrection("saved")
	if h.exists(&corev1.ConfigMap{}, "moved") {
		h.Fatal("the restored addon runs the new content of its tag")
	}
}

func TestRestoredChart_MissingLogin(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository, withRegistryProxy(func(r *http.Request) int {
		if _, password, _ := r.BasicAuth(); password != canary {
			return http.StatusUnauthorized
		}
		return 0
	}))
	h.publishNotes("1.0.0", "saved")
	h.publishNotes("1.1.0", "upgraded")
	h.restoreNotesFromStoredChart()

	stored := chart.StoredName("notes", v1alpha1.ChartSource(*h.getAddon("notes").Status.LastAppliedChart))

	// The archive does not expire, and an operator with an empty cache uses it.
	h.advance(2*time.Hour, "notes")
	h.waitReconciled("notes")
	h.backups.Repository = "" // no pod can take the backup before the upgrade
	h.replaceOperator(nil)
	h.expectDriftCorrection("saved")

	// It does not stand in for another version.
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.1.0" })
	h.waitMessage("notes", v1alpha1.PhaseFailed, "not found, or not public")

	h.registryConfig = filepath.Join(t.TempDir(), "config.json")
	auth := base64.StdEncoding.EncodeToString([]byte("admin:" + canary))
	h.must(os.WriteFile(h.registryConfig, fmt.Appendf(nil, `{"auths":{%q:{"auth":%q}}}`, h.registryHost, auth), 0o600))
	h.replaceOperator(nil)
	h.waitRendered("upgraded")
	if a := h.getAddon("notes"); a.Status.Plan.Chart.Stale {
		t.Errorf("the chart is still stale: %s", a.Status.Message)
	}

	// The first revision still needs the archive.
	h.advance(2*time.Hour, "notes")
	h.waitReconciled("notes")
	if !h.exists(&corev1.ConfigMap{}, stored) {
		t.Error("the stored archive was deleted")
	}
}

func TestRestoredChart_UnreachableRegistry(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository, withDefaultFetchWait)
	h.registry.Close()
	h.restoreNotesFromStoredChart()
}

// Even the plan of a restore stores the archive, so a later installation can find it.
func TestRestoredChart_PlanOfANewAddonNamesIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.addon("notes", "notes", "1.0.0")
	archive := h.packNotes("1.0.0", "saved")
	src := a.Spec.Chart
	src.Digest = archive.Digest
	h.must(charts.Store(h.Context(), h.Client, h.key("notes"), src, archive.Bytes))

	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	warnings := fmt.Sprint(h.getAddon("notes").Status.Plan.Warnings)
	if !strings.Contains(warnings, "not found") || !strings.Contains(warnings, staleText) {
		t.Errorf("got the warnings %s, want one that the registry lacks the chart", warnings)
	}
}

// Each fetch outlasts a reconcile, so the registry's refusal and the search for a signature finish in different ones.
func TestRestoredChart_SlowRegistry(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	signer := signtest.New(t, "release")
	slowRegistry := withRegistryProxy(func(r *http.Request) int {
		if strings.Contains(r.URL.Path, "/manifests/") {
			time.Sleep(charts.DefaultWait)
		}
		return 0
	})
	h := newFixture(t, withRepository, withDefaultFetchWait, slowRegistry, func(h *fixture) { h.trust = signer.Policy("*", "warn") })
	h.restoreNotesFromStoredChart()
}

func TestRestoredChart_TagMovedBeforeTheRestore(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.publishNotes("1.0.0", "moved")
	status := h.restoreNotes()
	h.waitRendered("saved")
	if got, want := h.getAddon("notes").Spec.Chart.Digest, h.packNotes("1.0.0", "saved").Digest; got != want {
		t.Fatalf("got the digest %q, want %s", got, want)
	}

	command := "kubectl -n " + h.namespace + " patch zaddon notes --type=json -p "
	_, patch, found := strings.Cut(strings.Join(status.Warnings, "\n"), command)
	if !found {
		t.Fatalf("got the warnings %q, want one with %s", status.Warnings, command)
	}
	h.backups.Repository = ""
	h.replaceOperator(nil)
	h.must(h.Patch(t.Context(), h.getAddon("notes"), client.RawPatch(types.JSONPatchType, []byte(strings.Trim(patch, "'")))))
	h.expectRestoredContent()

	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.waitPhase("notes", v1alpha1.PhasePlanned)
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitRendered("moved")
}

func TestRestoredChart_TagMovesAfterTheRestore(t *testing.T) {
	t.Parallel()
	var failure atomic.Int64
	h := newFixture(t, withRepository, withRegistryProxy(func(*http.Request) int { return int(failure.Load()) }))
	h.restoreNotesFromStoredChart()
	h.backups.Repository = ""
	h.replaceOperator(nil)
	h.publishNotes("1.0.0", "moved")
	h.expectRestoredContent()

	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = h.packNotes("1.0.0", "moved").Digest })
	h.waitRendered("moved")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Digest = "" })
	h.waitReconciled("notes")

	// The stored archive never replaces the deployed one.
	failure.Store(http.StatusNotFound)
	h.expectDriftCorrection("moved")
	h.waitMessage("notes", v1alpha1.PhaseReady, staleText+", "+h.packNotes("1.0.0", "moved").Digest)
	h.replaceOperator(nil)
	h.waitMessage("notes", v1alpha1.PhaseFailed, "not found")
	if h.exists(&corev1.ConfigMap{}, "saved") {
		t.Error("the stored archive was applied again")
	}
}

func TestRestoredChart_EnforcedTrustPolicy(t *testing.T) {
	t.Parallel()
	const refusal = "refused by the trust policy"
	signer := signtest.New(t, "release")
	h := newFixture(t, withRepository, func(h *fixture) { h.trust = signer.Policy("*", "enforce") })
	status := h.restoreNotes()
	if !strings.Contains(status.Error, refusal) || h.exists(&v1alpha1.ZaentrumAddon{}, "notes") {
		t.Fatalf("got %+v, want a refusal before the addon is created", status)
	}

	// The archive that the restore has stored is also refused for a manifest, until the registry has its signature.
	h.must(h.Create(t.Context(), h.addon("notes", "notes", "1.0.0")))
	h.waitMessage("notes", v1alpha1.PhaseFailed, refusal)
	if h.exists(&corev1.ConfigMap{}, "saved") {
		t.Fatal("the unsigned archive was applied")
	}
	h.publishNotes("1.0.0", "saved")
	h.sign(signer, "notes", "1.0.0")
	h.waitRendered("saved")
}

func TestRestoredChart_TrustPolicyThatWarns(t *testing.T) {
	t.Parallel()
	signer := signtest.New(t, "release")
	h := newFixture(t, withRepository, func(h *fixture) { h.trust = signer.Policy("*", "warn") })
	h.restoreNotesFromStoredChart()
	h.waitWarning("notes", "the chart is not verified")

	// As with any deployed chart, a stricter policy does not end its maintenance.
	h.trust = signer.Policy("*", "enforce")
	h.replaceOperator(nil)
	h.waitWarning("notes", "the deployed chart is still maintained")
	h.expectDriftCorrection("saved")
}
