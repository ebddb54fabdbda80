package problem

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestAddonDegraded_StatesWhetherTheAddonStillWorks(t *testing.T) {
	const unknown = "people may be unable to use a part of the application"
	crashing := func(ready, desired int32) v1alpha1.Component {
		return v1alpha1.Component{Name: "web", Ready: ready, Desired: desired, Failing: true, Code: "CrashLoopBackOff"}
	}
	running := v1alpha1.Component{Name: "worker", Ready: 1, Desired: 1}
	evicted := v1alpha1.Component{Name: "web", Ready: 1, Desired: 1, Failing: true, Code: "Evicted"}
	type components = []v1alpha1.Component

	tests := map[string]struct {
		components                         components
		wasHealthy, jobFailed, serviceDown bool
		impact                             string
		outage                             bool
	}{
		"new pods crash beside the old ones":         {components: components{crashing(1, 1), running}, impact: impactFailedRollout},
		"new pods crash beside three old ones":       {components: components{crashing(3, 3)}, impact: impactFailedRollout},
		"one of three replicas crashes":              {components: components{crashing(2, 3)}, wasHealthy: true, impact: impactStillRunning},
		"one of three replicas crashes in a rollout": {components: components{crashing(2, 3)}, impact: impactStillRunning},
		"a crashing pod is briefly ready":            {components: components{crashing(1, 1)}, wasHealthy: true, impact: impactStillRunning},
		"pods are evicted repeatedly":                {components: components{evicted}, impact: impactStillRunning},
		"a Job failed":                               {components: components{running}, jobFailed: true, impact: impactStillRunning},
		"a Job failed, and there is no component":    {jobFailed: true, impact: unknown},
		"its service is down":                        {components: components{crashing(1, 1)}, serviceDown: true, impact: unknown},
		"no pod is ready":                            {components: components{crashing(0, 1)}, impact: impactUnusable, outage: true},
		"one component has no ready pod": {
			components: components{crashing(0, 1), running},
			impact:     "people cannot use some or all of the application",
			outage:     true,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			i := healthy()
			i.failUpgrade()
			i.addon.Status.Components = tc.components
			i.addon.Status.History[0].Ready = tc.wasHealthy
			if tc.jobFailed {
				i.addon.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobFailed}}
			}
			if tc.serviceDown {
				i.crashDatabase()
			}

			problems := OfAddon(Find(&i.Input), "notes")
			if len(problems) == 0 || problems[0].Kind != kindAddonDegraded {
				t.Fatalf("the addon has the problems %+v, want addon-degraded first", problems)
			}
			if got := problems[0]; got.Impact != tc.impact || got.Outage != tc.outage {
				t.Errorf("got the impact %q and outage %t, want %q and %t", got.Impact, got.Outage, tc.impact, tc.outage)
			}
		})
	}
}

// recreate deploys a second revision whose only pod has been unready for a while, without failing.
func (i *installation) recreate(age time.Duration) {
	i.failUpgrade()
	i.addon.Status.Conditions = nil
	i.setPhase(v1alpha1.PhaseInstalling, reasonProgressing, age)
	i.addon.Status.Message = "waiting for Deployment/web"
	i.addon.Status.History[0].InstalledAt = *ago(age)
	i.addon.Status.Components = []v1alpha1.Component{{Name: "web", Desired: 1}}
}

func TestDownDuringChange_IsAnOutageThatNeedsNoAction(t *testing.T) {
	for _, age := range []time.Duration{2*time.Minute + time.Second, 6 * time.Minute, 29 * time.Minute} {
		i := healthy()
		i.recreate(age)

		got := i.wantGroups(t, "addon-degraded/notes")[0]
		if !got.Outage || got.Severity != apitype.SeverityInfo || got.NeedsAction() {
			t.Errorf("after %s: got %+v, want an outage with the severity info", age, got)
		}
		if got.Impact != impactUnusable || got.Detail != i.addon.Status.Message || !got.Since.Equal(ago(age).Time) {
			t.Errorf("after %s: got %+v, want the impact, the status's message and the start of the change", age, got)
		}
		if got.Next.Command != "zae addon logs notes" || got.Next.Action != "" {
			t.Errorf("after %s: the next step is %+v, want the logs and no rollback", age, got.Next)
		}
		if line := i.check(checkAddons); line.State != apitype.CheckWarning || !line.Outage {
			t.Errorf("after %s: the line of zae check is %+v, want an outage that does not fail the check", age, line)
		}
	}
}

func TestDownDuringChange_IgnoresOtherWaits(t *testing.T) {
	type status = v1alpha1.ZaentrumAddonStatus
	setReason := func(reason string) func(*status) {
		return func(s *status) { s.Conditions[0].Reason = reason }
	}
	for name, change := range map[string]func(*status){
		"the first two minutes":        func(s *status) { s.History[0].InstalledAt = *ago(119 * time.Second) },
		"an old pod still serves":      func(s *status) { s.Components[0].Ready = 1 },
		"a component with no replicas": func(s *status) { s.Components[0].Desired = 0 },
		"a first install":              func(s *status) { s.History = s.History[:1] },
		"a first install's retry":      func(s *status) { s.History[1].Ready = false },
		"the start after a backup":     func(s *status) { s.History[0].Ready = true },
		"a stop":                       setReason(v1alpha1.ReasonStopped),
		"a wait for a backup":          setReason(v1alpha1.ReasonWaitingForBackup),
	} {
		i := healthy()
		i.recreate(10 * time.Minute)
		change(&i.addon.Status)
		if got := Find(&i.Input); len(got) > 0 {
			t.Errorf("%s: got %+v, want no problem", name, got)
		}
	}
}

func TestDownDuringChange_BecomesTheWarningWithItsRollback(t *testing.T) {
	for name, fail := range map[string]func(*installation){
		"a failing pod":         func(i *installation) { i.addon.Status.Components[0].Failing = true },
		"the progress deadline": func(i *installation) { i.setPhase(v1alpha1.PhaseDegraded, "Degraded", 0) },
	} {
		i := healthy()
		i.recreate(10 * time.Minute)
		fail(i)

		got := i.wantGroups(t, "addon-degraded/notes")[0]
		if !got.Outage || got.Severity != apitype.SeverityWarning || got.Next.Command != "zae addon rollback notes" {
			t.Errorf("%s: got %+v, want a warning that advises a rollback", name, got)
		}
	}
}

func TestFind_ALongJobIsNotAProblem(t *testing.T) {
	i := healthy()
	i.recreate(day)
	i.addon.Status.Phase = v1alpha1.PhaseReady
	i.addon.Status.Components[0].Ready = 1
	i.addon.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobRunning}}
	i.wantGroups(t)
}

func TestAddonDegraded_CallsAnOutageDown(t *testing.T) {
	for _, tc := range []struct {
		ready        int32
		one, several string
	}{
		{0, "addon blog is down", "addons blog, notes are down"},
		{1, "addon blog is degraded", "addons blog, notes are degraded"},
	} {
		i := healthy()
		i.failUpgrade()
		i.addon.Status.Components[0].Ready = tc.ready
		i.copyAddon("blog")

		one := Find(&i.Input)[0].Summary
		several := i.wantGroups(t, "addon-degraded/blog addon-degraded/notes")[0].Summary
		if one != tc.one || several != tc.several {
			t.Errorf("with %d ready pods: got %q and %q, want %q and %q", tc.ready, one, several, tc.one, tc.several)
		}
	}
}

func TestAddonDegraded_StartsWithTheCause(t *testing.T) {
	const symptom = "Deployment/api: 0 of 1 pods available"
	api := v1alpha1.Component{Kind: "Deployment", Name: "api", Desired: 1, Reason: "0 of 1 pods available"}
	db := func(ready int32, code string) v1alpha1.Component {
		return v1alpha1.Component{Kind: "Deployment", Name: "db", Ready: ready, Desired: 1, Failing: true, Code: code, Reason: code}
	}
	failed := v1alpha1.JobRun{Name: "migrate", State: v1alpha1.JobFailed, Reason: "BackoffLimitExceeded"}
	crashing := v1alpha1.JobRun{Name: "migrate", State: v1alpha1.JobRunning, Reason: "CrashLoopBackOff", LastExit: "exit code 1"}
	waiting := v1alpha1.JobRun{Name: "migrate", State: v1alpha1.JobWaiting, Reason: "waiting for the previous Job"}

	for name, tc := range map[string]struct {
		other                     v1alpha1.Component
		job                       v1alpha1.JobRun
		serviceDown, duringChange bool
		message, cause, reason    string
	}{
		"no other fault":        {job: waiting},
		"another component":     {other: db(0, "CrashLoopBackOff"), cause: "Deployment/db: CrashLoopBackOff; ", reason: "CrashLoopBackOff"},
		"one that still serves": {other: db(1, "ImagePullBackOff")},
		"a failed Job":          {job: failed, cause: "Job/migrate failed: BackoffLimitExceeded; "},
		"a component that the Job needs": {
			other: db(0, "Unschedulable"), job: failed, cause: "Deployment/db: Unschedulable; ", reason: "Unschedulable",
		},
		"a service":                  {serviceDown: true, cause: "its service postgres/main is down; "},
		"a service, during a change": {serviceDown: true, duringChange: true, cause: "its service postgres/main is down; "},
		"a Job, during a change":     {job: crashing, duringChange: true, cause: "Job/migrate: exit code 1; "},
		"a message with the cause":   {other: db(0, "CrashLoopBackOff"), message: "Deployment/db: CrashLoopBackOff"},
		"a message about the data":   {other: db(0, "Unschedulable"), message: "PersistentVolumeClaim/data is being deleted"},
	} {
		t.Run(name, func(t *testing.T) {
			i := healthy()
			i.failUpgrade()
			if tc.duringChange {
				i.recreate(10 * time.Minute)
			}
			if tc.serviceDown {
				i.crashDatabase()
			}
			status := &i.addon.Status
			status.Message = cmp.Or(tc.message, symptom)
			for c := range status.Conditions {
				status.Conditions[c].Message = status.Message
			}
			status.Components = []v1alpha1.Component{api, tc.other}
			status.Components[0].Failing = !tc.duringChange
			status.Jobs = []v1alpha1.JobRun{tc.job}

			problems := Find(&i.Input)
			at := slices.IndexFunc(problems, func(p apitype.HealthProblem) bool { return p.Kind == kindAddonDegraded })
			if at < 0 {
				t.Fatalf("got the problems %+v, want addon-degraded", problems)
			}
			got := problems[at]
			if want := tc.cause + status.Message; got.Detail != want {
				t.Errorf("got the detail %q, want %q", got.Detail, want)
			}
			if tc.reason != "" && got.Reason != tc.reason {
				t.Errorf("got the reason %q, want %q", got.Reason, tc.reason)
			}
		})
	}
}
