package plan_test

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/effect"
)

func TestEntries_PlaceOfADifference(t *testing.T) {
	t.Parallel()
	type difference = v1alpha1.Difference
	ref := func(name string) v1alpha1.ObjectRef { return v1alpha1.ObjectRef{Kind: "Deployment", Name: name} }
	updated, added, unchanged := ref("updated"), ref("added"), ref("unchanged")
	verified, unverified := &v1alpha1.ChartSignature{Verified: true}, &v1alpha1.ChartSignature{}
	const restated = "" // the rest of the plan covers it
	for name, tc := range map[string]struct {
		difference   difference
		signature    *v1alpha1.ChartSignature
		place, alert string
	}{
		"a lost mount":               {difference: difference{ID: v1alpha1.DifferenceMountChanged, Object: updated}, place: plan.PlaceAlert, alert: effect.AlertData},
		"a dropped generated value":  {difference: difference{ID: v1alpha1.DifferenceGeneratedDropped}, place: plan.PlaceAlert, alert: effect.AlertData},
		"a PVC that is not rendered": {difference: difference{ID: v1alpha1.DifferenceClaimDeleted}, place: restated},
		"a harmless change":          {difference: difference{ID: "image-tag", Harmless: true}, place: restated},
		"one of a later release":     {difference: difference{ID: "future", From: "2.0.0", To: "1.0.0"}, place: plan.PlaceWarning},

		"no replicas":                 {difference: difference{ID: v1alpha1.DifferenceReplicasChanged, Object: updated, To: "0"}, place: plan.PlaceAlert, alert: effect.AlertDowntime},
		"more replicas":               {difference: difference{ID: v1alpha1.DifferenceReplicasChanged, Object: updated, To: "2"}, place: plan.PlaceRow},
		"more replicas without a row": {difference: difference{ID: v1alpha1.DifferenceReplicasChanged, Object: unchanged, To: "2"}, place: plan.PlaceNote},
		"a secret number of replicas": {difference: difference{ID: v1alpha1.DifferenceReplicasChanged, Object: updated}, place: plan.PlaceNote},

		"a field of an updated object":   {difference: difference{ID: v1alpha1.DifferenceFieldChanged, Object: updated}, place: restated},
		"a field of an added object":     {difference: difference{ID: v1alpha1.DifferenceFieldChanged, Object: added}, place: plan.PlaceNote},
		"a field of an unchanged object": {difference: difference{ID: v1alpha1.DifferenceFieldChanged, Object: unchanged}, place: plan.PlaceNote},
		"an immutable field":             {difference: difference{ID: v1alpha1.DifferenceImmutableField, Object: updated}, place: plan.PlaceDetail},
		"another image repository":       {difference: difference{ID: v1alpha1.DifferenceImageRepository, Object: updated}, place: plan.PlaceWarning},
		"the route itself":               {difference: difference{ID: v1alpha1.DifferenceAccessChanged}, place: restated},

		"a removed input":             {difference: difference{ID: v1alpha1.DifferenceInputRemoved}, place: plan.PlaceNote},
		"a removed input that is set": {difference: difference{ID: v1alpha1.DifferenceInputRemoved, From: string(v1alpha1.InputSet)}, place: plan.PlaceWarning},
		"a changed default":           {difference: difference{ID: v1alpha1.DifferenceDefaultChanged, From: "1", To: "2"}, place: plan.PlaceNote},

		"a chart that no rule covers":     {difference: difference{ID: v1alpha1.DifferenceUnverified}, place: plan.PlaceWarning},
		"a failed verification":           {difference: difference{ID: v1alpha1.DifferenceUnverified}, signature: unverified, place: restated},
		"another tag":                     {difference: difference{ID: v1alpha1.DifferenceTagMismatch}, place: plan.PlaceWarning},
		"another tag, not verified":       {difference: difference{ID: v1alpha1.DifferenceTagMismatch}, signature: unverified, place: plan.PlaceWarning},
		"another tag of a verified chart": {difference: difference{ID: v1alpha1.DifferenceTagMismatch}, signature: verified, place: restated},
	} {
		tc.difference.Message = "a difference"
		p := &v1alpha1.Plan{
			Chart:   v1alpha1.PlanChart{Signature: tc.signature},
			Objects: []v1alpha1.ObjectRef{updated, added, unchanged},
			Changes: v1alpha1.Changes{
				Added:    []v1alpha1.ObjectRef{added},
				Modified: []v1alpha1.ModifiedObject{{Kind: updated.Kind, Name: updated.Name}},
			},
			Comparison: &v1alpha1.Comparison{Differences: []difference{tc.difference}},
		}

		var got plan.Entry
		if entries := entriesWithID(p, tc.difference.ID); len(entries) > 0 {
			got = entries[0]
		}
		if got.Place != tc.place || got.Alert != tc.alert {
			t.Errorf("%s: got %+v, want the place %q and the alert %q", name, got, tc.place, tc.alert)
		}
	}
}

func TestEntries_Verdict(t *testing.T) {
	t.Parallel()
	type differences = []v1alpha1.Difference
	tag := v1alpha1.Difference{ID: "image-tag", Harmless: true}
	added := v1alpha1.Difference{ID: v1alpha1.DifferenceObjectAdded}
	mount := v1alpha1.Difference{ID: v1alpha1.DifferenceMountChanged, Message: "a lost mount"}
	const harmless, held = "detail: all differences are harmless: image-tag", "detail: differences that need review: object-added"
	for name, tc := range map[string]struct {
		comparison v1alpha1.Comparison
		want       []string
	}{
		"no difference":            {v1alpha1.Comparison{Harmless: true}, nil},
		"harmless ones":            {v1alpha1.Comparison{Harmless: true, Differences: differences{tag, tag}}, []string{harmless}},
		"omitted harmless ones":    {v1alpha1.Comparison{Harmless: true, Differences: differences{tag}, Omitted: 2}, []string{harmless}},
		"a held one":               {v1alpha1.Comparison{Differences: differences{added}}, []string{held}},
		"all held ones are listed": {v1alpha1.Comparison{Differences: differences{added, tag}, Omitted: 2}, []string{held}},
		"held ones may be omitted": {
			v1alpha1.Comparison{Differences: differences{added}, Omitted: 1},
			[]string{held, "warning: the comparison with the deployed chart omits 1 less serious difference"},
		},
		"two containers lose one mount": {
			v1alpha1.Comparison{Differences: differences{mount, mount}},
			[]string{"Data at risk (confirm): a lost mount", "detail: differences that need review: mount-changed"},
		},
	} {
		checkShown(t, name, &v1alpha1.Plan{Comparison: &tc.comparison}, tc.want)
	}
}

// A plan reports the same risk whether it has a comparison or keeps its chart.
func TestDataAtRisk_NamesItsSubject(t *testing.T) {
	t.Parallel()
	web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
	chart := v1alpha1.ObjectRef{Kind: "Chart"}
	for name, tc := range map[string]struct {
		difference v1alpha1.Difference
		want       []string
	}{
		"a mount":           {v1alpha1.Difference{ID: v1alpha1.DifferenceMountChanged, Object: web, Path: "volumeMounts"}, []string{"Deployment/web"}},
		"a generated value": {v1alpha1.Difference{ID: v1alpha1.DifferenceGeneratedDropped, Object: chart, Path: "key"}, []string{"key"}},
		"another field":     {v1alpha1.Difference{ID: v1alpha1.DifferenceFieldChanged, Object: web}, nil},
	} {
		tc.difference.Message = "a difference"
		compared := &v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{tc.difference}}}
		sameChart := &v1alpha1.Plan{}
		plan.AddDataRisk(sameChart, tc.difference)
		plan.AddDataRisk(sameChart, tc.difference)
		if len(sameChart.Effects) != len(tc.want) {
			t.Errorf("%s: got the effects %q, want %d", name, sameChart.Effects, len(tc.want))
		}

		for _, p := range []*v1alpha1.Plan{compared, sameChart} {
			var got []string
			for _, e := range plan.Effects(p) {
				if e.Kind == effect.Data {
					got = append(got, e.Subject)
				}
			}
			if !slices.Equal(got, tc.want) || len(plan.DataEffects(p)) != len(tc.want) {
				t.Errorf("%s: got %q about %q, want the subjects %q", name, plan.DataEffects(p), got, tc.want)
			}
		}
	}
}

func TestDataEffectIDs(t *testing.T) {
	t.Parallel()
	want := []string{"data-deleted", "datastore-replaced", "generated-value-dropped", "key-not-kept", "key-replaced", "mount-changed"}
	if got := plan.DataEffectIDs(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
