package engine

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/base/display"
)

// maxShortName limits the names of Services, and those of workloads, which are also label values.
const maxShortName = validation.DNS1123LabelMaxLength

// explainCopyRefusals adds the fix to the refusals that are caused by installing a chart under another name.
func (c *Checked) explainCopyRefusals(addon string) {
	if addon == strings.ToLower(c.Chart.Facts.Name) {
		return
	}
	for i, f := range c.Findings {
		switch {
		case f.Rule == "primary-service":
			c.Findings[i].Message += c.explainMissingPrimary(addon)
		case f.Rule == "valid-name" && exceedsShortName(f.Kind, f.Name, addon):
			c.Findings[i].Message += "; " + c.shorterNameHint(addon, f.Name)
		}
	}
}

func (c *Checked) explainMissingPrimary(addon string) string {
	names := primaryNamesOfCopy(addon, c.Chart.Facts)
	if len(names) == 0 {
		return ""
	}

	name := names[0]
	if i := slices.IndexFunc(names, func(name string) bool { return hasService(c.Objects, name) }); i >= 0 {
		name = names[i]
	}
	switch {
	case len(name) > maxShortName:
		return "; the name of this copy's Service is too long; " + c.shorterNameHint(addon, name)
	case hasService(c.Objects, name) && !appmanifest.IsServiceName(name):
		return "; a Service's name must start with a letter, so choose an addon name that does"
	}
	return ", and none named " + display.Name(name) + " for this copy"
}

// exceedsShortName reports whether an object is named after the addon, and its name is too long for its kind.
func exceedsShortName(kind, name, addon string) bool {
	hasShortName := slices.Contains([]string{"Service", "Deployment", "Job"}, kind)
	return hasShortName && len(name) > maxShortName && strings.Contains(name, addon)
}

// shorterNameHint returns the length of an addon name with which tooLong and the names of all objects fit.
func (c *Checked) shorterNameHint(addon, tooLong string) string {
	longest := len(tooLong)
	for _, id := range c.Objects.IDs() {
		if exceedsShortName(id.Kind, id.Name, addon) {
			longest = max(longest, len(id.Name))
		}
	}
	limit := len(addon) - (longest - maxShortName)
	if limit < 1 {
		return fmt.Sprintf("the chart must keep its names within %d characters", maxShortName)
	}
	return "choose an addon name of at most " + display.Count(limit, "character")
}
