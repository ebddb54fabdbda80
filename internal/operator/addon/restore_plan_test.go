package addon_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// planRestore gives a restore a backup with secret values and no data, which no pod can read here. It returns the task's status
// once it has been planned. The user has confirmed the deletions.
func (h *fixture) planRestore(name, secretValues string, deletions ...string) v1alpha1.BackupTaskStatus {
	h.Helper()
	task := &v1alpha1.ZaentrumBackupTask{Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: name, Confirmed: true}}
	task.Spec.KeepSecrets = new(false)
	task.Namespace, task.GenerateName = h.namespace, "restore-"
	h.must(h.Create(h.Context(), task))
	h.waitFor("the task reads the repository", func() bool { return h.exists(task, task.Name) && task.Status.Message != "" })

	addon, values := h.getAddon(name), corev1.Secret{Data: map[string][]byte{"values.yaml": []byte(secretValues)}}
	values.Name = v1alpha1.ValuesObjectPrefix(name) + "values-old"
	addon.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: values.Name}}
	record, err := json.Marshal(map[string]any{"format": 1, "addon": addon, "digest": addon.Status.LastAppliedChart.Digest, "secrets": []any{values}})
	h.must(err)
	blob := &corev1.Secret{Data: map[string][]byte{"data": record}}
	blob.Namespace, blob.Name = h.namespace, fmt.Sprintf("%s%.8s-target.json.000", v1alpha1.ReservedPrefix, task.UID)
	h.must(h.Create(h.Context(), blob))
	before := client.MergeFrom(task.DeepCopy())
	task.Status.Phase, task.Status.Plan = v1alpha1.BackupPending, &v1alpha1.RestorePlan{Backup: v1alpha1.Backup{Time: metav1.Now()}, Deletes: deletions}
	h.must(h.Status().Patch(h.Context(), task, before))
	h.waitFor("the task is planned", func() bool { return h.exists(task, task.Name) && task.Status.Phase != v1alpha1.BackupPending })
	return task.Status
}

func newRestoreFixture(t *testing.T) *fixture {
	h := newFixture(t, withRepository)
	h.must(h.Create(t.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: "backups", StringData: map[string]string{"RESTIC_PASSWORD": "unused"},
	}))
	return h
}

func TestRestorePlan_RendersTheChartWithTheBackupsValues(t *testing.T) {
	t.Parallel()
	h := newRestoreFixture(t)
	h.pushChart("web", "1.0.0", `{{ if gt (len (.Values.tag | default "")) 4 }}{{ fail (print "long tag " .Values.tag) }}{{ end }}`+"\n"+deployment("app", "web", "1"))
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	got := h.planRestore("web", "tag: "+canary)
	if !strings.Contains(got.Error, "that the operator accepts") || strings.Contains(got.Error, canary) || got.StoppedAt != nil {
		t.Errorf("got %+v, want a refusal without the secret, and no stop", got)
	}
	if got = h.planRestore("web", "tag: old"); got.Reason != "" || len(got.Warnings) > 0 {
		t.Errorf("got %+v, want the restore to proceed", got)
	}
}

func TestRestorePlan_DeletesOnlyWhatTheOperatorPrunes(t *testing.T) {
	t.Parallel()
	const kept = "[] [pvc/db-old is not in the backup, and keeps its data]"
	for name, tc := range map[string]struct{ values, keepData, want string }{
		"rendered":                        {"claim: old", "false", kept},
		"dropped":                         {"claim: new", "", kept},
		"dropped, and keep-data is false": {"claim: new", "false", "[pvc/db-old] []"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newRestoreFixture(t)
			h.installStateful()
			h.annotateKeepData(tc.keepData)
			status := h.planRestore("db", tc.values, "pvc/db-old")
			want := tc.want
			if got := fmt.Sprint(status.Plan.Deletes, status.Warnings); got != want || status.Error != "" {
				t.Errorf("got the deletions and warnings %s, want %s; error: %s", got, want, status.Error)
			}
		})
	}
}

func TestRestorePlan_ListsTheImagesThatReturn(t *testing.T) {
	t.Parallel()
	h := newRestoreFixture(t)
	h.installMigrating()

	got := h.planRestore("jobs", "tag: 2")
	want := v1alpha1.ImageChange{Kind: "Deployment", Name: "web", Container: "c", From: "example/x:1", To: "example/x:2"}
	if !slices.Contains(got.Plan.Images, want) {
		t.Errorf("got %+v, want the change %+v; error: %s", got.Plan.Images, want, got.Error)
	}
}
