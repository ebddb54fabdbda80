package addon

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// installedUpgrade returns the facts of an accepted upgrade from the healthy revision 4, of 1.0.0, to 2.0.0.
func installedUpgrade() undoFacts {
	const ref = "oci://registry.example/notes"
	applied := v1alpha1.AppliedChart{Ref: ref, Version: "1.0.0"}
	at := func(version string) *apitype.AddonChart {
		return &apitype.AddonChart{Name: "notes", Chart: apitype.Chart{Ref: ref, Version: version}, LastAppliedChart: &applied}
	}

	facts := undoFacts{
		name:      "notes",
		before:    at("1.0.0"),
		planned:   at("2.0.0"),
		deployed:  &apitype.Install{Revision: 4, Chart: applied, Ready: true},
		installed: true,
	}
	facts.planned.Plan = &v1alpha1.Plan{}
	return facts
}

func TestUndo_Command(t *testing.T) {
	const downgrade = "zae addon upgrade notes --version 1.0.0"
	claim := []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "notes-data"}}
	replaceSecret := func(f *undoFacts) {
		f.planned.Features = []string{apitype.FeatureCarryOver}
		f.planned.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "new", TargetPath: "token"}}
	}

	for name, tc := range map[string]struct {
		edit func(*undoFacts)
		want string
	}{
		"an upgrade":                       {func(*undoFacts) {}, "zae addon rollback notes"},
		"a new addon":                      {func(f *undoFacts) { f.before = nil }, "zae addon remove notes"},
		"an addon that was only planned":   {func(f *undoFacts) { f.before.LastAppliedChart = nil }, "zae addon remove notes"},
		"a rollback":                       {func(f *undoFacts) { f.rollback = true }, "zae addon rollback notes --revision 4"},
		"an upgrade that is not installed": {func(f *undoFacts) { f.installed = false }, downgrade},
		"the revision was never Ready":     {func(f *undoFacts) { f.deployed.Ready = false }, downgrade},
		"the revision has no values":       {func(f *undoFacts) { f.deployed.ValuesLeftOut = true }, downgrade},
		"the revision is unknown":          {func(f *undoFacts) { f.deployed = nil }, downgrade},
		"the previous spec was suspended":  {func(f *undoFacts) { f.before.Suspended = true }, "zae addon rollback notes"},
		"nothing changed":                  {func(f *undoFacts) { f.planned.Chart = f.before.Chart }, ""},
		"there is no plan":                 {func(f *undoFacts) { f.planned = nil }, ""},
		"objects were adopted":             {func(f *undoFacts) { f.planned.Plan.Changes.Adopted = claim }, ""},
		"a Helm release was adopted":       {func(f *undoFacts) { f.planned.Adopt = "notes" }, ""},
		"data was deleted":                 {func(f *undoFacts) { f.planned.Plan.DeletesData = claim }, ""},
		"data is not deleted yet": {func(f *undoFacts) {
			f.planned.Plan.DeletesData = claim
			f.installed = false
		}, downgrade},
		"a secret was replaced on a terminal": {replaceSecret, "zae addon rollback notes"},
		"a secret was replaced with --yes": {func(f *undoFacts) {
			replaceSecret(f)
			f.yes = true
		}, "zae addon rollback notes --keep-secrets=false"},
		"a plan replaced a suspended spec": {func(f *undoFacts) {
			f.before.Suspended = true
			f.installed = false
		}, "zae addon rollback notes --to 1"},
		"the access changed too, which a rollback keeps": {func(f *undoFacts) {
			f.before.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"hr"}}
			f.planned.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
		}, downgrade + " --role hr"},
	} {
		facts := installedUpgrade()
		tc.edit(&facts)
		if got := facts.command(); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestUndo_ReplacesUnhealthy(t *testing.T) {
	for name, tc := range map[string]struct {
		wasReady bool
		phase    v1alpha1.Phase
		job      v1alpha1.JobState
		want     bool
	}{
		"its Job never finished":        {phase: v1alpha1.PhaseReady, job: v1alpha1.JobRunning, want: true},
		"its rollout failed":            {phase: v1alpha1.PhaseDegraded, job: v1alpha1.JobComplete, want: true},
		"it is healthy, but unrecorded": {phase: v1alpha1.PhaseReady, job: v1alpha1.JobComplete},
		"it was healthy before a rerun": {wasReady: true, phase: v1alpha1.PhaseReady, job: v1alpha1.JobRunning},
	} {
		facts := installedUpgrade()
		facts.deployed.Ready = tc.wasReady
		facts.before.Phase = tc.phase
		facts.before.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: tc.job}}
		if got := facts.replacesUnhealthy(); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
