package portal_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func taskPath(name string) string { return apitype.PathBackupTasks + "/" + name }

// startTask creates a backup task through the API, and returns its resource.
func (b *fixture) startTask(action, body string) *v1alpha1.ZaentrumBackupTask {
	b.t.Helper()
	var out apitype.BackupTask
	b.expect("POST", apitype.PathAddonBackups+"/"+action, body, 202, &out)
	task := &v1alpha1.ZaentrumBackupTask{}
	b.must(b.cluster.Get(b.t.Context(), client.ObjectKey{Namespace: b.namespace, Name: out.Name}, task))
	return task
}

// plannedRestore creates a restore of example, and writes its plan in place of the operator.
func (b *fixture) plannedRestore() *v1alpha1.ZaentrumBackupTask {
	b.t.Helper()
	task := b.startTask("restore", `{"addon":"example"}`)
	task.Status.Phase = v1alpha1.BackupPlanned
	task.Status.Plan = &v1alpha1.RestorePlan{Backup: v1alpha1.Backup{ID: "4f2a91c0", Addon: "example", Time: metav1.Now()}, Replaces: []string{"pvc/files"}}
	b.must(b.cluster.Status().Update(b.t.Context(), task))
	return task
}

// useBackupTasks makes requests that need each permission on backup tasks.
func (b *fixture) useBackupTasks() {
	b.t.Helper()
	task := b.plannedRestore()
	b.expect("POST", taskPath(task.Name)+"/confirm", nil, 202, &apitype.BackupTask{})
	b.expect("POST", taskPath(task.Name)+"/cancel", nil, 202, &apitype.BackupTask{})
}

func TestAddonBackups_CreatesTasks(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for _, tc := range []struct {
		action, body string
		want         v1alpha1.BackupTaskSpec
	}{
		{"backup", `{"addon":"example","live":true}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionBackup, Addon: "example", Live: true}},
		{"skip", `{"addon":"example"}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionSkip, Addon: "example"}},
		{"check", `{"readPercent":5}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionCheck, ReadPercent: 5}},
		{"verify", `{"addon":"gone"}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionVerify, Addon: "gone"}},
		{"check", `{"acceptLoss":true}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionCheck, Accept: true}},
		{"backup", `{"addon":"example","endJobs":true}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionBackup, Addon: "example", EndJobs: true}},
		{"delete", `{"addon":"gone","backup":"4f2a91c0"}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionDelete, Addon: "gone", Backup: "4f2a91c0"}},
		{"list", `{}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionList}},
		{"restore", `{"addon":"gone","backup":"4f2a91c0"}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "gone", Backup: "4f2a91c0"}},
		{"restore", `{"addon":"gone","beforeUpgrade":true}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "gone", BeforeUpgrade: true}},
		{"restore", `{"addon":"example","dataOnly":true}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "example", DataOnly: true}},
		{
			"restore", `{"addon":"example","from":"shop"}`,
			v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "example", DataOnly: true, From: "shop"},
		},
		{"restore", `{"addon":"gone","revision":3}`, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "gone", Revision: 3}},
	} {
		if got := b.startTask(tc.action, tc.body).Spec; got != tc.want {
			t.Errorf("%s %s: got %+v, want %+v", tc.action, tc.body, got, tc.want)
		}
	}
	for _, tc := range []struct{ action, body, code string }{
		{"delete", `{"addon":"example"}`, "invalid"},
		{"delete", `{"addon":"example","database":"app"}`, "invalid"},
		{"backup", `{}`, "invalid"},
		{"check", `{"readPercent":101}`, "invalid"},
		{"restore", `{"addon":"example","origin":"prod"}`, "invalid"},
		{"list", `{"addon":"Not A Name"}`, "invalid"},
		{"restore", `{"addon":"example","backup":"latest"}`, "invalid"},
		{"restore", `{"addon":"example","dataOnly":true,"keepSecrets":false}`, "invalid"},
		{"restore", `{"addon":"example","from":"example"}`, "invalid"},
		{"restore", `{"addon":"example","from":"Not A Name"}`, "invalid"},
		{"restore", `{"addon":"example","from":"shop","revision":2}`, "invalid"},
		{"restore", `{"addon":"example","revision":-1}`, "invalid"},
		{"restore", `{"addon":"example","revision":2,"beforeUpgrade":true}`, "invalid"},
		{"restore", `{"addon":"example","confirmed":true}`, "malformed"},
	} {
		b.expectProblem(b.do("POST", apitype.PathAddonBackups+"/"+tc.action, tc.body), 400, tc.code)
	}
}

func TestAddonBackups_OnlyAuditedRequestsChangeAnAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var out apitype.BackupTask
	for _, readOnly := range []*v1alpha1.ZaentrumBackupTask{b.startTask("list", `{}`), b.plannedRestore()} {
		b.expect("DELETE", taskPath(readOnly.Name), nil, 200, &out)
		b.expectProblem(b.do("GET", taskPath(readOnly.Name), nil), 404, "not-found")
	}
	unplanned := b.startTask("restore", `{"addon":"example"}`)
	b.expectProblem(b.do("POST", taskPath(unplanned.Name)+"/confirm", nil), 409, "no-current-plan")

	backup, restore := b.startTask("backup", `{"addon":"example"}`), b.plannedRestore()
	b.expect("POST", taskPath(restore.Name)+"/confirm", nil, 202, &out)
	if b.expect("GET", taskPath(restore.Name), nil, 200, &out); !out.Spec.Confirmed || out.Status.Plan == nil {
		t.Errorf("got %+v, want a confirmed restore with its plan", out)
	}
	b.expectProblem(b.do("DELETE", taskPath(backup.Name), nil), 400, "invalid")
	b.expectProblem(b.do("DELETE", taskPath(restore.Name), nil), 400, "invalid")
	b.expect("POST", taskPath(restore.Name)+"/cancel", nil, 202, &out)
	b.expectProblem(b.do("GET", taskPath(restore.Name), nil), 404, "not-found")
	backup.Status.Phase = v1alpha1.BackupSucceeded
	b.must(b.cluster.Status().Update(t.Context(), backup))
	b.expectProblem(b.do("POST", taskPath(backup.Name)+"/cancel", nil), 400, "invalid")

	var log apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &log)
	var got []string
	for _, e := range slices.Backward(log.Entries) {
		got = append(got, strings.Join([]string{e.Action, e.Addon, e.Outcome, e.Summary}, ": "))
	}
	want := []string{
		"request addon restore: example: refused: task " + unplanned.Name,
		"request addon backup: example: done: task " + backup.Name,
		"request addon restore: example: done: task " + restore.Name + ", backup 4f2a91c0, replaces pvc/files",
		"cancel backup task: example: done: task " + restore.Name + ", backup 4f2a91c0, replaces pvc/files",
		"cancel backup task: example: refused: task " + backup.Name,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("audit log (-want +got):\n%s", diff)
	}
}

func TestAddonBackups_CopyNeedsATokenForBothAddons(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1000 })
	task := b.startTask("restore", `{"addon":"shop-pr-1","from":"shop","keepSecrets":false}`)
	task.Status.Phase = v1alpha1.BackupPlanned
	task.Status.Plan = &v1alpha1.RestorePlan{
		Backup:   v1alpha1.Backup{ID: "4f2a91c0", Addon: "shop", Time: metav1.Now()},
		DataOnly: true, From: "shop", Secrets: []string{"key"}, SecretsChoice: v1alpha1.SecretsRestored,
	}
	b.must(b.cluster.Status().Update(t.Context(), task))

	for i, tc := range []struct {
		addons string
		want   int
	}{{`"shop"`, 403}, {`"shop-pr-1"`, 403}, {`"shop-pr-*"`, 403}, {`"shop", "shop-pr-*"`, 202}} {
		token := b.newAPIToken(fmt.Sprintf(`{"name": "ci-%d", "role": "admin", "addons": [%s]}`, i, tc.addons)).Token
		if r := b.do("POST", taskPath(task.Name)+"/confirm", nil, bearer(token)); r.status != tc.want {
			t.Errorf("a token for %s that confirms the copy got %s, want the status %d", tc.addons, r, tc.want)
		}
	}

	var log apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &log)
	want := "shop-pr-1: task " + task.Name + ", backup 4f2a91c0, copied from shop, only the data, restores the generated values key"
	if got := log.Entries[0].Addon + ": " + log.Entries[0].Summary; got != want {
		t.Errorf("the audit log has %q, want %q", got, want)
	}
}

func TestAddonBackups_SourceOfACopyIsImmutable(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	task := b.startTask("restore", `{"addon":"example","from":"shop"}`)
	for _, from := range []string{"other", ""} {
		edited := task.DeepCopy()
		edited.Spec.From = from
		if err := b.cluster.Update(t.Context(), edited); !apierrors.IsInvalid(err) {
			t.Errorf("changing from to %q: got %v, want a validation error", from, err)
		}
	}
}

func TestAddonBackups_GivesUpOnlyBlockedRestore(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	task := b.plannedRestore()
	b.expectProblem(b.do("POST", taskPath(task.Name)+"/give-up", nil), 400, "invalid")
	task.Status.Phase = v1alpha1.BackupBlocked
	b.must(b.cluster.Status().Update(t.Context(), task))
	var out apitype.BackupTask
	if b.expect("POST", taskPath(task.Name)+"/give-up", nil, 202, &out); !out.Spec.GiveUp {
		t.Errorf("got %+v, want giveUp", out.Spec)
	}
}

func TestAddonBackups_AcceptsOnlyUnhealthyRestore(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	task := b.plannedRestore()
	b.expectProblem(b.do("POST", taskPath(task.Name)+"/accept", nil), 400, "invalid")
	task.Status.Phase = v1alpha1.BackupUnhealthy
	b.must(b.cluster.Status().Update(t.Context(), task))
	var out apitype.BackupTask
	if b.expect("POST", taskPath(task.Name)+"/accept", nil, 202, &out); !out.Spec.Accept {
		t.Errorf("got %+v, want accept", out.Spec)
	}
}

func TestAddonBackups_MissingPermissionIsNamed(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.setRole(slices.DeleteFunc(slices.Clone(shippedRole(t)), func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "zaentrumbackuptasks") }))
	b.eventually("the missing permission is reported", func() error {
		r := b.do("POST", apitype.PathAddonBackups+"/list", `{}`)
		if r.status != 503 || !strings.Contains(string(r.body), "not allowed to create backup tasks") {
			return fmt.Errorf("%s", r)
		}
		return nil
	})
}

func TestAddonBackups_AddonReportsStatus(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	want := b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Backups = &v1alpha1.AddonBackups{FailedAt: new(metav1.Now()), Error: "the repository is full"}
		a.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonBackupFailed, LastTransitionTime: metav1.Now()},
		}
	}).Status.Backups
	var addon apitype.AddonChart
	var list apitype.Addons
	b.expect("GET", chartPath("example"), nil, 200, &addon)
	b.expect("GET", apitype.PathAddons, nil, 200, &list)
	if !cmp.Equal(addon.Backups, want) || !cmp.Equal(list.Addons[0].Backups, want) || addon.BackupWait != v1alpha1.ReasonBackupFailed {
		t.Errorf("got %+v and %q, and in the list %+v; want %+v and BackupFailed", addon.Backups, addon.BackupWait, list.Addons[0].Backups, want)
	}
}

func TestAddonBackups_AuditsWhatARestoreBringsBack(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	task := b.startTask("restore", `{"addon":"example","keepSecrets":false}`)
	if keep := task.Spec.KeepSecrets; keep == nil || *keep {
		t.Fatalf("got keepSecrets %v, want false", keep)
	}
	task.Status.Phase = v1alpha1.BackupPlanned
	task.Status.Plan = &v1alpha1.RestorePlan{
		Backup:        v1alpha1.Backup{ID: "4f2a91c0", Addon: "example", Time: metav1.Now()},
		Images:        []v1alpha1.ImageChange{{From: "app:2", To: "app:1"}},
		Values:        []string{"image.tag"},
		Secrets:       []string{"apiKey"},
		SecretsChoice: v1alpha1.SecretsRestored,
	}
	b.must(b.cluster.Status().Update(t.Context(), task))
	b.expect("POST", taskPath(task.Name)+"/confirm", nil, 202, &apitype.BackupTask{})

	var log apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &log)
	const want = "restores the secrets apiKey, restores the images app:1, restores the values image.tag"
	if got := log.Entries[0].Summary; !strings.HasSuffix(got, want) {
		t.Errorf("got the summary %q, want one that ends with %q", got, want)
	}
}
