package problem

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func (i *installation) closeIngress() {
	i.AddressWorked = true
	i.Address = &Endpoint{Reason: ReasonConnectionFailed, Error: "does not respond"}
}

func (i *installation) crashDatabase() {
	i.service.Phase = servicesv1.PhaseProgressing
	i.service.UsedBy = []string{"addon/notes", "gateway/llm"}
	setFalse(&i.service.Conditions, servicesv1.ConditionReady, "DatastoreNotReady", 0)
	for _, name := range []string{servicesv1.ConditionDegraded, servicesv1.ConditionUnavailable} {
		i.service.Conditions = append(i.service.Conditions, metav1.Condition{Type: name, Status: metav1.ConditionTrue, Reason: "CrashLoopBackOff"})
	}
}

// failUpgrade deploys a second revision whose image does not exist.
func (i *installation) failUpgrade() {
	i.setPhase(v1alpha1.PhaseDegraded, "Degraded", 0)
	i.addon.Spec.Chart.Version = "2.0.0"
	i.addon.Status.History = []v1alpha1.Installation{
		{Revision: 2, Chart: v1alpha1.AppliedChart(i.addon.Spec.Chart)},
		{Revision: 1, Chart: *i.addon.Status.LastAppliedChart, Ready: true},
	}
	i.addon.Status.Components = []v1alpha1.Component{{Name: "web", Desired: 1, Failing: true, Code: "ImagePullBackOff"}}
}

func (i *installation) copyAddon(names ...string) {
	for _, name := range names {
		addon := i.addon.DeepCopy()
		addon.Name = name
		i.Addons = append(i.Addons, addon)
	}
}

// wantGroups checks the IDs of each group, and returns the groups.
func (i *installation) wantGroups(t *testing.T, want ...string) []apitype.ProblemGroup {
	t.Helper()
	groups := Groups(Find(&i.Input))
	var got []string
	for _, group := range groups {
		got = append(got, strings.Join(group.IDs, " "))
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the groups are %q, want %q", got, want)
	}
	return groups
}

// A rollback would not start it, although its last upgrade never ran.
func TestGroups_AnAddonThatIsScaledToZeroIsAnOutage(t *testing.T) {
	i := healthy()
	i.failUpgrade()
	i.addon.Status.Components = []v1alpha1.Component{{Name: "web", Failing: true, Code: "ScaledToZero"}}
	outage := i.wantGroups(t, "addon-degraded/notes")[0]
	if want := "kubectl scale deployment/web -n " + i.Namespace + " --replicas=1"; !outage.Outage || outage.Next.Command != want {
		t.Errorf("got %+v, want an outage with the step %q", outage, want)
	}
}

func TestGroups_AnOutageComesBeforeNotices(t *testing.T) {
	i := healthy()
	i.addon.Status.Backups = nil
	i.copyAddon("blog", "chat", "docs")
	i.failUpgrade()
	i.Controllers[2].Lease.Spec.RenewTime.Time = now.Add(-time.Hour)
	i.Silences = map[string]time.Time{"no-backup/blog": now.Add(day)}
	groups := i.wantGroups(t, "addon-degraded/notes", "component-down/zae-templates", "no-backup/chat no-backup/docs no-backup/notes", "no-backup/blog")
	if outage := groups[0]; !outage.Outage || outage.Reason != "ImagePullBackOff" || outage.Next.Action != "rollback" {
		t.Errorf("the outage is %+v", outage)
	}
	if notice := groups[2]; notice.Outage || notice.Summary != "addons chat, docs, notes have data and no backup" {
		t.Errorf("the notice is %+v", notice)
	}
}

func TestGroups_KeepDifferentCausesApart(t *testing.T) {
	i := healthy()
	i.backups.FailedAt = ago(0)
	i.copyAddon("blog", "chat")
	i.backups.Error = "another cause"
	groups := i.wantGroups(t, "backup-failed/blog backup-failed/chat", "backup-failed/notes")
	if want := step("For each one, correct the cause, and back it up", "zae addon backup blog", ""); groups[0].Next != want {
		t.Errorf("the next step is %+v, want %+v", groups[0].Next, want)
	}
}

func TestGroups_AServiceExplainsItsAddon(t *testing.T) {
	const service = "service-not-ready/postgres/main"
	i := healthy()
	i.crashDatabase()
	if got := OfAddon(Find(&i.Input), "notes"); len(got) != 1 || got[0].Impact != "people cannot use their data in notes" {
		t.Errorf("an addon whose probe does not use the database has the problems %+v", got)
	}
	if got := lines(&i.Input); slices.Contains(got, "ok addons") {
		t.Errorf("zae check prints %q", got)
	}
	i.failUpgrade()
	i.wantGroups(t, service+" addon-degraded/notes")
	i.Silences = map[string]time.Time{service: now.Add(day)}
	i.wantGroups(t, "addon-degraded/notes", service)
}

func TestGroups_TheAddressExplainsIssuers(t *testing.T) {
	i := healthy()
	i.addonFalse(v1alpha1.ConditionIssuerReachable, ReasonConnectionFailed)
	i.closeIngress()
	groups := i.wantGroups(t, "address-unreachable/zae addon-condition/notes")
	if command := groups[0].Next.Command; !strings.HasPrefix(command, "kubectl ") {
		t.Errorf("%q cannot connect during this fault", command)
	}
}

func TestAddonDegraded_SuggestsARollbackOnlyIfItHelps(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*installation)
		want   string
	}{
		"a failed change":   {func(*installation) {}, "zae addon rollback notes"},
		"a later crash":     {func(i *installation) { i.addon.Status.History[0].Ready = true }, "zae addon status notes"},
		"never healthy":     {func(i *installation) { i.addon.Status.History[1].Ready = false }, "zae addon status notes"},
		"during a restore":  {func(i *installation) { i.backups.Task = "restore" }, "zae addon status notes"},
		"a failed database": {(*installation).crashDatabase, "zae service status postgres/main"},
		"applied by Flux": {func(i *installation) {
			i.addon.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"}
		}, "zae addon history notes"},
		"applied with kubectl": {func(i *installation) {
			i.addon.Annotations = map[string]string{"kubectl.kubernetes.io/last-applied-configuration": "{}"}
		}, "zae addon history notes"},
	} {
		i := healthy()
		i.failUpgrade()
		tc.change(i)
		if got := Find(&i.Input)[0].Next.Command; got != tc.want {
			t.Errorf("%s: the next step is %q, want %q", name, got, tc.want)
		}
	}
}

func TestAddonDegraded_IsNotAnOutageWhileOldPodsServe(t *testing.T) {
	i := healthy()
	i.failUpgrade()
	i.addon.Status.Components[0].Ready = 1
	if got := Find(&i.Input)[0]; got.Outage {
		t.Errorf("got %+v", got)
	}
}

func (i *installation) check(name string) apitype.PartCheck {
	checks := Checks(&i.Input, Find(&i.Input))
	return checks[slices.IndexFunc(checks, func(c apitype.PartCheck) bool { return c.Name == name })]
}

func componentPod(component, node string, ready corev1.ConditionStatus) corev1.Pod {
	return corev1.Pod{
		Labels: map[string]string{LabelComponent: component},
		Spec:   corev1.PodSpec{NodeName: node},
		Status: corev1.PodStatus{
			Phase:      corev1.PodRunning,
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}, {Type: corev1.ContainersReady, Status: "True"}},
		},
	}
}

func TestComponentDown_NamesALostNode(t *testing.T) {
	for name, tc := range map[string]struct {
		node         string
		ready        corev1.ConditionStatus
		detail, next string
	}{
		"noticed":         {"worker-2", "False", "node worker-2 is not responding", "^Start the node .*: kubectl get nodes$"},
		"not noticed yet": {"worker-2", "True", "does not respond", "^Check kubectl get nodes, .*, (repair|restore) "},
		"a single node":   {"worker-1", "True", "does not respond", "^(Repair|Restore) "},
	} {
		i := healthy()
		i.Provider.Error = "its Service does not respond"
		i.ComponentPods = []corev1.Pod{componentPod(apiServer, "worker-1", "True")}
		for _, component := range i.ComponentsToRead() {
			i.ComponentPods = append(i.ComponentPods, componentPod(component, tc.node, tc.ready))
		}
		i.closeIngress()
		for _, got := range i.wantGroups(t, "address-unreachable/zae", "component-down/zae-dex") {
			next := got.Next.Text + ": " + got.Next.Command
			if !strings.HasSuffix(got.Detail, tc.detail) || !regexp.MustCompile(tc.next).MatchString(next) {
				t.Errorf("%s: got %q and %q, want %q and %q", name, got.Detail, next, tc.detail, tc.next)
			}
		}
	}
}

func TestGroups_ALostNodeExplainsTheDatabase(t *testing.T) {
	i := healthy()
	i.crashDatabase()
	i.moveToPostgres()
	i.DatabaseBackedUp = true
	i.Unread[Database] = "timed out"
	meta.FindStatusCondition(i.service.Conditions, servicesv1.ConditionDegraded).Reason = "NodeNotResponding"
	if got := i.wantGroups(t, "service-not-ready/postgres/main not-examined/database")[0].Next; got != restoreNode {
		t.Errorf("the next step is %+v", got)
	}
}

func TestChecks_NameTheOutageFirst(t *testing.T) {
	i := healthy()
	i.crashDatabase()
	setFalse(&i.service.Conditions, servicesv1.ConditionConnected, "Refused", 0)
	if got := i.check(checkServices); !got.Outage || got.Note != "service postgres/main is not ready; 1 more problem" {
		t.Errorf("the line is %+v, want the outage", got)
	}
}

func TestChecks_ExplainAnUnverifiedIsolation(t *testing.T) {
	i := healthy()
	i.addon.Status.Route = &v1alpha1.RouteStatus{Mode: v1alpha1.RouteIsolated}
	i.addon.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionNetworkIsolated, Status: metav1.ConditionUnknown, Message: "no probe"}}
	if got := i.check(checkNetwork).Note; !strings.HasSuffix(got, "notes: no probe") {
		t.Errorf("the note is %q, want the reason", got)
	}
}

func TestChecks_MentionAnUnconfirmedChange(t *testing.T) {
	i := healthy()
	i.addon.Spec.Suspend = true
	i.addon.Spec.Chart.Version = "2.0.0"
	i.addon.Status.Phase = v1alpha1.PhasePlanned
	groups := i.wantGroups(t, "change-pending/notes")
	if got := lines(&i.Input); !slices.Contains(got, "warning addons") || groups[0].NeedsAction() {
		t.Errorf("zae check prints %q for %+v", got, groups[0])
	}
}

func TestChecks_BuiltinChartsNeedNoRegistry(t *testing.T) {
	i := healthy()
	i.addon.Spec.Chart.Ref = "oci://zae.alt/builtin/miniflux"
	if got := lines(&i.Input); !slices.Contains(got, "ok registry") {
		t.Errorf("zae check prints %q", got)
	}
}

func TestFind_ReportsRetriedWorkOnlyIfItKeepsFailing(t *testing.T) {
	i := healthy()
	failure := &v1alpha1.TaskFailure{Since: *ago(time.Hour), Reason: v1alpha1.BackupUnreachable, Transient: true}
	i.backups.FailedAt = ago(0)
	i.backups.Failure = failure
	i.backups.Repository = v1alpha1.RepositoryHealth{CheckedAt: ago(day), Error: "refused", CheckFailure: failure, SyncFailure: failure}
	i.wantGroups(t)
	if !i.Undecided("backup-failed/notes") || !i.Undecided("check-failed/repository") {
		t.Error("a failure that was sent earlier would be reported as resolved")
	}
	failure.Transient = false
	for _, group := range i.wantGroups(t, "check-failed/repository", "backup-failed/notes", "people-unsaved/repository") {
		if group.Reason != failure.Reason || !group.Since.Equal(failure.Since.Time) {
			t.Errorf("got %+v, want the reason and the start of %+v", group, failure)
		}
	}
}

func TestGroups_ADatabaseExplainsItsFailedDump(t *testing.T) {
	const service = "service-not-ready/postgres/main"
	i := healthy()
	i.crashDatabase()
	i.backups.FailedAt = ago(0)
	i.backups.Failure = &v1alpha1.TaskFailure{Reason: v1alpha1.BackupDatabaseFailed}
	i.wantGroups(t, service+" backup-failed/notes")
	i.backups.Failure.Reason = v1alpha1.BackupWrongPassword
	i.wantGroups(t, service, "backup-failed/notes")
}

func TestFind_NamesTheKeyOfAWrongPassword(t *testing.T) {
	i := healthy()
	failure := &v1alpha1.TaskFailure{Reason: v1alpha1.BackupWrongPassword}
	i.backups.FailedAt = ago(0)
	i.backups.Failure = failure
	i.backups.Repository = v1alpha1.RepositoryHealth{Error: "refused", CheckFailure: failure, SyncFailure: failure}
	for _, group := range i.wantGroups(t, "check-failed/repository", "backup-failed/notes", "people-unsaved/repository") {
		if !strings.Contains(group.Next.Text, "RESTIC_PASSWORD") || group.Next.Command == "" {
			t.Errorf("the next step of %s is %+v", group.ID, group.Next)
		}
	}
}

func TestNoBackup_NamesTheBackupOfAnEarlierAddon(t *testing.T) {
	i := healthy()
	i.backups.Last = nil
	i.backups.Predecessor = &v1alpha1.BackupRef{ID: "1a2b3c4d"}
	if got := i.wantGroups(t, "no-backup/notes")[0].Detail; !strings.Contains(got, "backup 1a2b3c4d") {
		t.Errorf("the cause is %q", got)
	}
}

func TestVolumeFull_AllowsForTheWriteAheadLog(t *testing.T) {
	for _, tc := range []struct {
		usedMiB, volumeMiB int64
		full               bool
	}{{9, 256, false}, {400, 1024, false}, {420, 1024, true}, {8000, 10240, false}, {8800, 10240, true}} {
		i := healthy()
		i.backups.Databases = []v1alpha1.DatabaseUsage{{UsedBytes: tc.usedMiB << 20, VolumeBytes: tc.volumeMiB << 20}}
		if got := Find(&i.Input); (len(got) > 0) != tc.full {
			t.Errorf("%+v: got %+v", tc, got)
		}
	}
}

func TestOfAddon_ALongStopIsAnOutage(t *testing.T) {
	i := healthy()
	i.setPhase(v1alpha1.PhaseInstalling, v1alpha1.ReasonStopped, 2*time.Hour)
	if got := OfAddon(Find(&i.Input), "notes"); len(got) != 1 || !got[0].Outage {
		t.Errorf("got the problems %+v, want one outage", got)
	}
}
