package compare

import (
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// compareClaimUsers reports the PVCs that another chart would take over. Charts that name their PVCs after the release
// can render the same name by accident.
func (c *comparer) compareClaimUsers() {
	from := c.before.Chart.Name
	to := c.after.Chart.Name
	if strings.EqualFold(from, to) || (!c.before.IsCopy && !c.after.IsCopy) {
		return
	}
	for _, id := range c.before.Objects.IDs() {
		if _, reused := c.after.Objects.Find(id); !reused || !id.IsDataKind() {
			continue
		}
		c.add(ClaimOfOtherChart(v1alpha1.ObjectRef{Kind: id.Kind, Name: id.Name}, from, to))
	}
}

// ClaimOfOtherChart returns the finding for a PVC that passes from one chart to another.
func ClaimOfOtherChart(claim v1alpha1.ObjectRef, from, to string) Finding {
	return Finding{
		ID:      MountChanged,
		Object:  claim,
		Problem: "holds the data of the chart " + from + ", and another chart, " + to + ", would use it",
		Claim:   claim.Name,
	}
}
