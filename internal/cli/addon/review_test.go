package addon

import (
	"testing"

	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
)

func TestReview_MatchesPreview(t *testing.T) {
	planned := func(digest string, entries ...plan.Entry) *apitype.AddonChart {
		return &apitype.AddonChart{PlanDigest: digest, PlanSummary: &plan.Summary{Entries: entries}}
	}
	shown := plan.Entry{Place: plan.PlaceAlert, Message: "shown"}
	alert := plan.Entry{Place: plan.PlaceAlert, Message: "new"}
	remark := plan.Entry{Message: "new"}

	tests := []struct {
		name   string
		stored *apitype.AddonChart
		yes    bool
		want   bool
	}{
		{name: "the same plan", stored: planned("a", shown), want: true},
		{name: "an alert is gone", stored: planned("a"), want: true},
		{name: "a new entry that is not an alert", stored: planned("a", shown, remark), want: true},
		{name: "a new alert", stored: planned("a", shown, alert)},
		{name: "a new alert with --yes", stored: planned("a", alert), yes: true, want: true},
		{name: "another digest", stored: planned("b", shown)},
		{name: "another digest with --yes", stored: planned("b", shown), yes: true},
	}
	for _, test := range tests {
		r := review{preview: planned("a", shown)}
		if got := r.matchesPreview(test.stored, test.yes); got != test.want {
			t.Errorf("%s: got %t, want %t", test.name, got, test.want)
		}
	}
}
