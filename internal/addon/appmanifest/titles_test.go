package appmanifest_test

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
)

func TestTitles_NameOnlyCopiesThatShareATitle(t *testing.T) {
	addons := []struct{ name, chart, title, want string }{
		{"shop", "shop", "Store", "Store"},
		{"shop-staging", "shop", "Store", "Store (shop-staging)"},
		{"market", "market", "Store", "Store"},
		{"store", "shop", "Store", "Store"},
		{"code", "gitea", "Gitea", "Gitea"},
	}
	titles := appmanifest.Titles{}
	for _, tc := range addons {
		titles.Add(tc.title, tc.name)
		titles.Add(tc.title, tc.name) // an addon may use a title for several tiles
	}

	for _, tc := range addons {
		addon := &v1alpha1.ZaentrumAddon{}
		addon.Name = tc.name
		addon.Status.Plan = &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Name: tc.chart}}
		if got := titles.Distinct(tc.title, addon); got != tc.want {
			t.Errorf("%s has the title %q, want %q", tc.name, got, tc.want)
		}
	}
	if got := titles.Distinct("Store", nil); got != "Store" {
		t.Errorf("an addon without a chart has the title %q, want Store", got)
	}
}
