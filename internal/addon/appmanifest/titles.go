package appmanifest

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/v1alpha1"
)

// Titles holds the addons that use each title. All copies of a chart have the same titles.
type Titles map[string]sets.Set[string]

// Add records that an addon uses a title.
func (t Titles) Add(title, addon string) {
	if t[title] == nil {
		t[title] = sets.New[string]()
	}
	t[title].Insert(addon)
}

// Distinct appends a copy's name to a title that another addon uses too. An addon with its chart's name keeps the title.
func (t Titles) Distinct(title string, addon *v1alpha1.ZaentrumAddon) string {
	if t[title].Len() < 2 || addon == nil || addon.Status.Plan == nil {
		return title
	}
	if strings.EqualFold(addon.Name, addon.Status.Plan.Chart.Name) || strings.EqualFold(addon.Name, title) {
		return title
	}
	return title + " (" + addon.Name + ")"
}
