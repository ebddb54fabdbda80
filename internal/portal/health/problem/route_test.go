package problem

import (
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

const idRouteMissing = "route-missing/notes"

func (i *installation) runApplicationWithoutRoute() {
	i.HasAppsDomain = true
	i.addon.Status.Plan.Chart.Annotations = map[string]string{v1alpha1.ChartAnnotationManifest: "{}"}
}

func TestRouteMissing(t *testing.T) {
	const isolate, accept = `set spec.route to {"mode":"Isolated","access":"SignedIn"}`, `set spec.route to {"mode":"Shared"}`
	deploy := func(mode v1alpha1.RouteMode) func(*installation) {
		return func(i *installation) { i.addon.Status.Route = &v1alpha1.RouteStatus{Mode: mode} }
	}
	review := func(i *installation) { i.addon.Status.Reviewed = i.addon.Status.LastAppliedChart }

	for name, tc := range map[string]struct {
		change          func(*installation)
		detail, command string // empty if there is no problem
	}{
		"from a manifest":          {func(*installation) {}, isolate, "--mode isolated"},
		"added before the domain":  {review, isolate, "--mode isolated"},
		"a route that is pending":  {func(i *installation) { i.addon.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated} }, isolate, "--mode isolated"},
		"without a domain":         {func(i *installation) { i.HasAppsDomain = false }, accept, "upgrade notes --mode shared"},
		"reviewed, with no domain": {func(i *installation) { review(i); i.HasAppsDomain = false }, accept, "--mode shared"},
		"isolated":                 {change: deploy(v1alpha1.RouteIsolated)},
		"shared by choice":         {change: deploy(v1alpha1.RouteShared)},
		"never deployed":           {change: func(i *installation) { i.addon.Status.LastAppliedChart = nil }},
		"a chart for the shared mode": {change: func(i *installation) {
			i.addon.Status.Plan.Chart.Annotations = map[string]string{v1alpha1.ChartAnnotationAddon: "true"}
		}},
	} {
		i := healthy()
		i.runApplicationWithoutRoute()
		tc.change(i)

		var detail, command string
		for _, p := range Find(&i.Input) {
			if p.ID == idRouteMissing {
				detail, command = p.Detail, p.Next.Command
			}
		}
		if (detail == "") != (tc.detail == "") || !strings.Contains(detail, tc.detail) || !strings.Contains(command, tc.command) {
			t.Errorf("%s: got %q with the command %q, want %q with %q", name, detail, command, tc.detail, tc.command)
		}
	}
}

func TestRouteMissing_IsNotResolvedByAFailedPull(t *testing.T) {
	i := healthy()
	i.runApplicationWithoutRoute()
	if i.Undecided(idRouteMissing) {
		t.Error("the problem is undecided although the addon has a plan")
	}

	i.setPhase(v1alpha1.PhaseFailed, "NotPlanned", 0)
	i.addon.Status.Plan = nil
	if !i.Undecided(idRouteMissing) {
		t.Error("without a plan, the problem would be reported as resolved")
	}
}
