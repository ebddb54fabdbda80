package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

func (c *comparer) compareCharts() {
	c.compareOrigin()
	c.compareVersionNumbers()
	c.compareAnnotations()
	if c.after.Deprecated && !c.before.Deprecated {
		c.add(Finding{ID: Deprecated, Problem: "the chart is now deprecated"})
	}
	if c.after.Unsupported && !c.before.Unsupported {
		c.add(Finding{ID: NewWarning, Problem: "the chart no longer supports this Kubernetes version"})
	}
	if !c.before.Route.Equal(c.after.Route) {
		c.add(Finding{ID: AccessChanged, Problem: "the addon's mode or access changes"})
	}
}

// compareOrigin checks the signature and the tag.
func (c *comparer) compareOrigin() {
	before, after := c.before.Chart.Signature, c.after.Chart.Signature
	switch {
	case after != nil && !after.Verified:
		c.add(Finding{ID: Unverified, Problem: "the chart is " + after.String()})
	case before == nil:
	case after == nil:
		c.add(Finding{ID: Unverified, From: before.Signer, Problem: "no rule of the trust policy covers the chart, but the deployed one is " + before.String()})
	case before.Verified && signer(before) != signer(after):
		c.add(Finding{ID: SignerChanged, From: before.Signer, To: after.Signer, Problem: fmt.Sprintf("the chart is %s, but the deployed one is %s", after, before)})
	}
	if tag, version := c.after.OtherTag, c.after.Chart.Version; tag != "" {
		c.add(Finding{ID: TagMismatch, From: tag, To: version, Problem: fmt.Sprintf("the tag is %s, but Chart.yaml has version %s", tag, version)})
	}
}

// signer identifies a signer across releases. The keyless identity of a CI workflow ends with the Git tag that it ran for.
func signer(s *v1alpha1.ChartSignature) [3]string {
	name := s.Signer
	if workflow, _, tagged := strings.Cut(name, "@refs/tags/"); tagged && s.Method == v1alpha1.SignedKeyless {
		name = workflow + "@refs/tags/"
	}
	return [3]string{s.Method, s.Issuer, name}
}

func (c *comparer) compareVersionNumbers() {
	before, after := c.before.Chart, c.after.Chart
	if !strings.EqualFold(before.Name, after.Name) {
		c.add(Finding{ID: VersionNotRaised, From: before.Name, To: after.Name, Problem: "the previous version is a different chart: " + before.Name})
		return
	}
	from, errFrom := semver.NewVersion(before.Version)
	to, errTo := semver.NewVersion(after.Version)
	ordered := errFrom == nil && errTo == nil
	raised := ordered && to.GreaterThan(from)
	if raised || before.Digest == after.Digest {
		return
	}
	problem := "the chart changed, but its version is not higher than the previous one"
	if ordered && to.LessThan(from) {
		problem = "the chart is downgraded"
	}
	c.add(Finding{ID: VersionNotRaised, From: before.Version, To: after.Version, Problem: problem})
}

// compareAnnotations compares zae's annotations in Chart.yaml. Those of other tools have no effect on an addon.
func (c *comparer) compareAnnotations() {
	before, after := c.before.Chart.Annotations, c.after.Chart.Annotations
	for _, key := range allKeys(before, after) {
		path := "annotations[" + key + "]"
		switch from, to := before[key], after[key]; {
		case !strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/"), route.Annotations[key] == route.Display:
		case slices.Contains(c.before.Truncated, key) || slices.Contains(c.after.Truncated, key):
			c.add(Finding{ID: FieldChanged, Path: path, Problem: "is too long to compare"})
		case from == to:
		case key == v1alpha1.ChartAnnotationPrimary:
			c.add(changed(PrimaryChanged, Chart, path, from, to))
		case route.Annotations[key].Suggests():
			c.add(changed(AccessChanged, Chart, path, from, to))
		default:
			c.add(Finding{ID: FieldChanged, Path: path, Problem: "changes"})
		}
	}
}
