package compat

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/health/problem"
)

// Whichever reason in the source a controller gives, an object that has been unready for a day must be a problem.
func TestReasons_MapToProblems(t *testing.T) {
	t.Parallel()
	// The service that waits for such an operator is the problem.
	harmless := []string{"capability NotInstalled", "capability WaitingForPrerequisite", "capability Installing"}
	var reasons entries
	for _, files := range parsePackages(t, "api", "internal") {
		reasons.addReasons(files)
	}
	if len(reasons) < 100 {
		t.Fatalf("found only the reasons %q", reasons)
	}
	now := time.Now()
	for _, entry := range reasons {
		reason := strings.Trim(strings.TrimPrefix(entry, "reason "), `"`)
		for state, in := range unreadyObjects(reason, metav1.NewTime(now.Add(-24*time.Hour))) {
			in.Now = now
			reported := slices.ContainsFunc(problem.Find(&in), apitype.HealthProblem.NeedsAction)
			if want := !slices.Contains(harmless, state+" "+reason); reported != want {
				t.Errorf("%s with the reason %s: reported is %t, want %t", state, reason, reported, want)
			}
		}
	}
}

func unreadyObjects(reason string, since metav1.Time) map[string]problem.Input {
	isFalse := func(name string) []metav1.Condition {
		return []metav1.Condition{{Type: name, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: since}}
	}
	all := map[string]problem.Input{}
	for phase, condition := range map[v1alpha1.Phase]string{
		"Installing": "Ready", "Degraded": "Ready", "Failed": "Ready", "PlanFailed": "Planned", "Ready": "AnyOther",
	} {
		status := v1alpha1.ZaentrumAddonStatus{Phase: phase, Conditions: isFalse(condition), LastAppliedChart: &v1alpha1.AppliedChart{}}
		all["addon "+string(phase)] = problem.Input{Addons: []*v1alpha1.ZaentrumAddon{{Status: status}}}
	}
	for _, state := range []string{"Progressing Ready", "Migrating Ready", "Blocked Ready", "Deleting Ready", "Ready Connected", "Ready BackedUp", "Ready AnyOther"} {
		phase, condition, _ := strings.Cut(state, " ")
		status := servicesv1.ServiceStatus{Phase: servicesv1.Phase(phase), Conditions: isFalse(condition)}
		all["service "+state] = problem.Input{Services: []*servicesv1.Service{{Status: status}}}
	}
	for _, phase := range []templatesv1.Phase{"Pending", "Failed", "Deleting"} {
		status := templatesv1.TemplateInstanceStatus{Phase: phase, Conditions: isFalse("Ready")}
		all["template "+string(phase)] = problem.Input{Templates: []*templatesv1.TemplateInstance{{Status: status}}}
	}
	capability := &servicesv1.Capability{}
	capability.Status.CapabilityState = servicesv1.CapabilityState{Consumers: 1, Reason: reason, LastTransitionTime: &since}
	all["capability"] = problem.Input{Capabilities: []*servicesv1.Capability{capability}}
	return all
}
