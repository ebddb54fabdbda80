package engine

import (
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// KeptRevision returns the revision of a new addon's kept data, which may be of another chart, or nil.
func (c *Checked) KeptRevision() *v1alpha1.KeptRevision { return c.keptRevision }

// CompareWithKept adds to a new addon's plan how it differs from the revision of its kept data.
func (c *Checked) CompareWithKept(p *v1alpha1.Plan) {
	kept := c.keptRevision
	if kept == nil {
		return
	}
	if isOtherChart(kept, p) {
		plan.Warn(p, fmt.Sprintf("the kept data is from another chart, %s %s", kept.ChartName, kept.Version))
		c.addClaimsOfOtherChart(p)
		return
	}

	p.Kept = kept

	same, unset := compareKeptValues(kept, c.spec)
	var inherited []string
	if kept.Version == p.Chart.Version {
		inherited = append(inherited, "version "+kept.Version)
	}
	if len(same) > 0 {
		inherited = append(inherited, "values: "+fault.JoinFirst(same))
	}
	if len(inherited) > 0 {
		plan.Announce(p, "starts from the kept "+strings.Join(inherited, " and "))
	}

	if chart.IsNewer(p.Chart.Version, kept.Version) {
		plan.Announce(p, "upgrades the kept data from version "+kept.Version)
	}
	if warning := c.KeptDowngrade(p); warning != "" {
		plan.Add(p, warning, v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailKeptDowngrade})
	}
	if len(unset) > 0 {
		plan.Warn(p, "the removed addon had values that are not set now: "+fault.JoinFirst(unset))
	}
	if kept.ValuesLeftOut {
		plan.Warn(p, "the removed addon's plain values were not kept, because they were too large or contained a secret")
	}
}

// addClaimsOfOtherChart reports the kept PVCs that a copy of another chart takes back, merely because it has the same name.
func (c *Checked) addClaimsOfOtherChart(p *v1alpha1.Plan) {
	if !c.isCopy {
		return
	}
	for _, claim := range plan.Data(p.Changes.Adopted) {
		plan.AddDataRisk(p, compare.ClaimOfOtherChart(claim, c.keptRevision.ChartName, p.Chart.Name).Difference())
	}
}

// ReviewKeptSources adds to a new addon's plan what it does with the sources of a removed addon of the planned chart.
func (c *Checked) ReviewKeptSources(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon) {
	kept := c.keptSources
	if len(kept.Sources)+len(kept.Failed) == 0 || isOtherChart(c.keptRevision, p) {
		return
	}
	carryover.ReviewKept(p, a, kept, c.SourceFacts(nil, kept.IsDeleted))
}

// SourceFacts returns the facts for a review of earlier sources. deployed may be nil.
func (c *Checked) SourceFacts(deployed *Checked, isDeleted func(v1alpha1.ValuesSource) bool) carryover.Facts {
	facts := carryover.Facts{
		Planned:   VersionOf(c.Chart).Schema,
		IsSet:     c.userValues.IsSet,
		IsDeleted: isDeleted,
	}
	if deployed != nil {
		facts.Deployed = VersionOf(deployed.Chart).Schema
	}
	return facts
}

// NewKeyWarnings warns if a plan starts from kept data with keys that were not kept. generated are the paths of the newly
// generated values.
func (c *Checked) NewKeyWarnings(p *v1alpha1.Plan, generated []string) []string {
	if c.keptRevision == nil || isOtherChart(c.keptRevision, p) {
		return nil
	}
	var keys []string
	for _, input := range generated {
		if !strings.HasPrefix(input, "zaentrum.") { // a platform value encrypts no data
			keys = append(keys, input)
		}
	}
	for _, field := range c.Random.New {
		if field.Kind == "Secret" {
			keys = append(keys, field.String())
		}
	}
	if len(keys) == 0 {
		return nil
	}
	return []string{"the kept data may be unreadable without the earlier value of what is generated now: " + fault.JoinFirst(keys)}
}

func isOtherChart(kept *v1alpha1.KeptRevision, p *v1alpha1.Plan) bool {
	return carryover.IsOtherChart(kept, p.Chart.Name)
}

// keptValues returns the plain values of a kept revision, or nil.
func keptValues(kept *v1alpha1.KeptRevision) map[string]any {
	if kept.Values == nil {
		return nil
	}
	decoded, _ := values.DecodeJSON(kept.Values.Raw) // the operator has validated the record
	tree, _ := decoded.(map[string]any)
	return tree
}

// compareKeptValues returns the paths of the kept values that spec has unchanged, and of those that it does not set.
func compareKeptValues(kept *v1alpha1.KeptRevision, spec map[string]any) (same, unset []string) {
	tree := keptValues(kept)
	for _, keys := range values.LeafPaths(tree) {
		before, _ := values.Get(tree, keys)
		now, isSet := values.Get(spec, keys)
		if !isSet {
			unset = append(unset, values.JoinPath(keys))
		} else if reflect.DeepEqual(before, now) {
			same = append(same, values.JoinPath(keys))
		}
	}
	slices.Sort(same)
	slices.Sort(unset)
	return same, unset
}

// KeptDowngrade returns a warning if the application or the chart is older than the one that wrote the data.
func (c *Checked) KeptDowngrade(p *v1alpha1.Plan) string {
	kept := c.keptRevision
	if kept == nil || isOtherChart(kept, p) {
		return ""
	}
	const format = "the %s is downgraded from %s to %s, and may not read the kept data"
	repository, tag, _ := imageref.Parse(p.AppImage)
	keptRepository, keptTag, _ := imageref.Parse(kept.AppImage)
	if path.Base(repository) == path.Base(keptRepository) && imageref.Older(tag, keptTag) {
		return fmt.Sprintf(format, "application", keptTag, tag)
	}
	if chart.IsNewer(kept.Version, p.Chart.Version) {
		return fmt.Sprintf(format, "chart", kept.Version, p.Chart.Version)
	}
	return ""
}
