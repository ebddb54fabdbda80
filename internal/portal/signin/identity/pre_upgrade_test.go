package identity

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestUserHeaders_CoverTheRevisionThatStillServes(t *testing.T) {
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Status.History = []v1alpha1.Installation{
		{UserHeader: "X-New", AwaitsPreUpgrade: true},
		{UserHeader: "X-Serving"},
		{UserHeader: "X-Replaced"},
	}
	if got, want := UserHeaders(addon), []string{"X-New", "X-Serving"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
