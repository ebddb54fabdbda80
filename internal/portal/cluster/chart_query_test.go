package cluster

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestDecode_SpellsTheDeployedURLLikeTheSpec(t *testing.T) {
	const current, earlier = "https://example.org/a.tgz?token=2", "https://example.org/a.tgz?token=1"
	chart := func(ref string) map[string]any { return map[string]any{"ref": ref} }
	r := NewResource("media", "a")
	r.Object.Object["spec"] = map[string]any{"chart": chart(current)}
	r.Object.Object["status"] = map[string]any{
		"lastAppliedChart": chart(v1alpha1.HideQuery(current)),
		"history":          []any{map[string]any{"chart": chart(v1alpha1.HideQuery(earlier))}},
	}
	if err := r.Decode(); err != nil {
		t.Fatal(err)
	}
	if got := r.Addon.Status.LastAppliedChart.Ref; got != current {
		t.Errorf("deployed: got %s, want %s", got, current)
	}
	if got, want := r.Addon.Status.History[0].Chart.Ref, v1alpha1.HideQuery(earlier); got != want {
		t.Errorf("earlier: got %s, want %s", got, want)
	}
}
