package problem

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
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
