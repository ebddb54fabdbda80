package addon_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/test/wait"
)

// portalClient returns the client with which zae's API server reads and writes addons.
func (h *fixture) portalClient() *cluster.Client {
	h.Helper()
	api, err := client.NewWithWatch(h.config, client.Options{Scheme: h.Scheme()})
	h.must(err)
	return &cluster.Client{API: api, Namespace: h.namespace, Log: slog.New(slog.DiscardHandler), Now: time.Now}
}

// startPortalWatch runs the API server's watch, which gives up the fields of a restore.
func (h *fixture) startPortalWatch() {
	watch := h.portalClient().NewWatch(func(_, _ *v1alpha1.ZaentrumAddon) {})
	var running sync.WaitGroup
	running.Go(func() { watch.Run(h.Context()) })
	h.Cleanup(running.Wait)
}

// applyNotes applies a manifest of notes server-side.
func (h *fixture) applyNotes(version, team, title string, options ...client.ApplyOption) error {
	const manifest = `{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: notes, namespace: %s, labels: {team: %s}},
		spec: {chart: {ref: %q, version: %s}, values: {title: %s}}}`
	ref := h.addon("notes", "notes", version).Spec.Chart.Ref
	u := &unstructured.Unstructured{}
	h.must(yaml.Unmarshal(fmt.Appendf(nil, manifest, h.namespace, team, ref, version, title), &u.Object))
	return h.Apply(h.Context(), client.ApplyConfigurationFromUnstructured(u), append(options, client.FieldOwner("kubectl"))...)
}

// restoreNotesSpec restores version 1.0.0 of notes with two values. It starts after the data, so that no pod has to run.
func (h *fixture) restoreNotesSpec() {
	h.Helper()
	saved := h.addon("notes", "notes", "1.0.0")
	saved.Labels = map[string]string{"team": "sales"}
	saved.Spec.Values = rawValues(`{"title": "old", "uploads": true}`)

	h.secret("backups", "", map[string]string{"RESTIC_PASSWORD": "unused"})
	task := &v1alpha1.ZaentrumBackupTask{
		Namespace: h.namespace, Name: "restore",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Confirmed: true},
	}
	h.must(h.Create(h.Context(), task))
	h.waitFor("the task reads the repository", func() bool { return h.exists(task, task.Name) && task.Status.Message != "" })

	record, err := json.Marshal(map[string]any{"format": 1, "addon": saved, "digest": h.packNotes("1.0.0", "saved").Digest})
	h.must(err)
	blob := &corev1.Secret{Data: map[string][]byte{"data": record}}
	blob.Namespace = h.namespace
	blob.Name = fmt.Sprintf("%s%.8s-target.json.000", v1alpha1.ReservedPrefix, task.UID)
	h.must(h.Create(h.Context(), blob))

	before := client.MergeFrom(task.DeepCopy())
	task.Status.Phase = v1alpha1.BackupApplying
	task.Status.Plan = &v1alpha1.RestorePlan{Backup: v1alpha1.Backup{ID: "4f2a91c0", Time: metav1.Now()}}
	h.must(h.Status().Patch(h.Context(), task, before))
	h.waitFor("the task ends", func() bool { return h.exists(task, task.Name) && task.Status.Phase.Finished() })
	h.expectNotes("1.0.0", `{"title":"old","uploads":true}`)
}

func (h *fixture) expectNotes(version, values string) {
	h.Helper()
	spec := h.getAddon("notes").Spec
	h.must(wait.Equal("the version and the values", spec.Chart.Version+" "+string(spec.Values.Raw), version+" "+values))
}

func TestRestore_NextApplyOfTheSameManifest(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.startPortalWatch()
	h.publishNotes("1.0.0", "saved")
	h.publishNotes("2.0.0", "newer")
	h.must(h.applyNotes("2.0.0", "sales", "new"))
	h.waitPhase("notes", v1alpha1.PhaseReady)

	h.restoreNotesSpec()
	wait.For(t, func() error { return h.applyNotes("2.0.0", "sales", "new") })
	h.expectNotes("2.0.0", `{"title":"new","uploads":true}`)
}

func TestRestore_MarksItsRevision(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.startPortalWatch()
	h.publishNotes("1.0.0", "saved")
	h.publishNotes("2.0.0", "newer")
	h.must(h.applyNotes("2.0.0", "sales", "new"))
	h.waitPhase("notes", v1alpha1.PhaseReady)

	h.restoreNotesSpec()
	wait.For(t, func() error { return h.applyNotes("1.0.0", "sales", "newest") })
	wait.For(t, func() error {
		var backups []string
		for _, revision := range h.getAddon("notes").Status.History {
			backups = append(backups, revision.RestoredBackup)
		}
		return wait.Equal("the restored backups", fmt.Sprintf("%q", backups), `["" "4f2a91c0" ""]`)
	})
}

func TestRecovery_ChangesAfterTheFirstApply(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.startPortalWatch()
	h.publishNotes("1.0.0", "saved")
	h.restoreNotesSpec()

	h.must(h.applyNotes("1.0.0", "sales", "new", client.ForceOwnership))
	wait.For(t, func() error { return h.applyNotes("2.0.0", "support", "newest") })
	h.expectNotes("2.0.0", `{"title":"newest","uploads":true}`)
}
