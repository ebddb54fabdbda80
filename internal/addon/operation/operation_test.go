package operation

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

type edit = func(*v1alpha1.ZaentrumAddon)

func ready(reason string) edit {
	return func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: reason}}
	}
}

func task(action v1alpha1.BackupAction, phase v1alpha1.BackupPhase) edit {
	return func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Backups = &v1alpha1.AddonBackups{Task: "t", TaskAction: action, TaskPhase: phase}
	}
}

func atomic(state string) edit {
	return func(a *v1alpha1.ZaentrumAddon) {
		a.Annotations = map[string]string{v1alpha1.AnnotationAtomic: `{"state":"` + state + `"}`}
	}
}

var causes = map[Kind][]edit{
	Removing:         {func(a *v1alpha1.ZaentrumAddon) { a.DeletionTimestamp = &metav1.Time{} }},
	RestoreBlocked:   {task(v1alpha1.ActionRestore, v1alpha1.BackupBlocked), ready(v1alpha1.ReasonStopped), atomic("Pending")},
	RestoreUnhealthy: {task(v1alpha1.ActionRestore, v1alpha1.BackupUnhealthy)},
	Restoring:        {task(v1alpha1.ActionRestore, v1alpha1.BackupStaging)},
	BackingUp:        {task(v1alpha1.ActionBackup, v1alpha1.BackupPrecopying)},
	Stopped:          {ready(v1alpha1.ReasonStopped)},
	Suspended:        {func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true }},
	BackupHold:       {ready(v1alpha1.ReasonBackupFailed)},
	ApplyFailed:      {func(a *v1alpha1.ZaentrumAddon) { a.Status.Phase = v1alpha1.PhaseFailed }},
	AtomicQueued:     {atomic("Pending"), ready(v1alpha1.ReasonWaitingForBackup)},
	Atomic:           {atomic("Pending")},
	RollingBack:      {atomic("RollingBack")},
	PreUpgrade:       {func(a *v1alpha1.ZaentrumAddon) { a.Status.History = []v1alpha1.Installation{{AwaitsPreUpgrade: true}} }},
	Jobs:             {func(a *v1alpha1.ZaentrumAddon) { a.Status.Jobs = []v1alpha1.JobRun{{State: v1alpha1.JobRunning}} }},
}

func installed(edits ...edit) *v1alpha1.ZaentrumAddon {
	a := &v1alpha1.ZaentrumAddon{}
	a.Name = "notes"
	a.Status.LastAppliedChart = &v1alpha1.AppliedChart{}
	for _, edit := range edits {
		edit(a)
	}
	return a
}

// The manual's table holds the expected verdicts.
func TestCheck_EveryPair(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/reference/status.md")
	if err != nil {
		t.Fatal(err)
	}
	for kind := range table {
		addon := installed(causes[kind]...)
		if !slices.ContainsFunc(Current(addon), func(o Operation) bool { return o.Kind == kind && o.State != "" && o.Exit != "" }) {
			t.Errorf("%s: the operations are %v", kind, Current(addon))
		}
		cells := strings.Split(string(regexp.MustCompile("\\(`"+string(kind)+"`\\) \\|.*").Find(manual)), "|")
		if len(cells) != int(numRequests)+2 {
			t.Fatalf("%s: the manual has the cells %q", kind, cells)
		}
		for request := range numRequests {
			got := "yes"
			if b := Check(addon, request); b != nil {
				got = map[Verdict]string{Wait: "waits", Refuse: "no"}[b.Verdict]
			}
			if want := strings.TrimSpace(cells[request+1]); got != want {
				t.Errorf("%s, column %d: got %s, want %s", kind, request+1, got, want)
			}
		}
	}
}

func TestCurrent_IgnoresWhatDoesNotAffectTheAddon(t *testing.T) {
	for i, edit := range []edit{
		atomic("Succeeded"), atomic("RolledBack"), atomic("Failed"),
		task(v1alpha1.ActionBackup, v1alpha1.BackupPending), task(v1alpha1.ActionVerify, v1alpha1.BackupChecking),
	} {
		if got := Current(installed(edit)); len(got) > 0 {
			t.Errorf("case %d: got %v", i, got)
		}
	}
}

func TestCheck_RefusalPrecedesWaitAndNamesItsExit(t *testing.T) {
	b := Check(installed(slices.Concat(causes[BackingUp], causes[BackupHold], causes[Jobs])...), Copy)
	if b.Verdict != Refuse || !strings.Contains(b.Error(), "zae addon backup notes --skip") {
		t.Errorf("got verdict %d: %v", b.Verdict, b)
	}
}

func TestCurrent_SuggestsRollbackWithDataOnlyWithBackup(t *testing.T) {
	type backups = v1alpha1.AddonBackups
	of := func(revision int64) *v1alpha1.Backup { return &v1alpha1.Backup{Revision: revision} }
	for name, tc := range map[string]struct {
		backups *backups
		waits   bool
		want    bool
	}{
		"no repository":                    {nil, false, false},
		"no backup yet":                    {&backups{}, false, false},
		"no backup for the waiting change": {&backups{Task: "notes-1"}, true, false},
		"only of the deployed revision":    {&backups{Last: of(2)}, false, false},
		"of the previous revision":         {&backups{Last: of(1)}, false, true},
		"from before the upgrade":          {&backups{Last: of(2), BeforeUpgrade: of(1)}, false, true},
		"from before the waiting change":   {&backups{Last: of(2)}, true, true},
	} {
		addon := installed(causes[Jobs]...)
		if tc.waits {
			addon = installed(slices.Concat(causes[Jobs], causes[BackupHold])...)
		}
		addon.Status.History = []v1alpha1.Installation{{Revision: 2, Ready: true}, {Revision: 1, Ready: true}}
		addon.Status.Backups = tc.backups
		if exit := jobsOf(addon).Exit; strings.Contains(exit, "--with-data") != tc.want {
			t.Errorf("%s: got %q, want the suggestion: %t", name, exit, tc.want)
		}
	}
}
