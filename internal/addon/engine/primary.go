package engine

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/kube/manifest"
)

// PrimaryOf returns the name of an addon's primary Service among its objects. That is the name in the chart's annotation,
// unless only a Service with the addon's name in place of the chart's exists.
func PrimaryOf(addon string, chart v1alpha1.PlanChart, objects manifest.Set) string {
	annotated := chart.Annotations[v1alpha1.ChartAnnotationPrimary]
	if hasService(objects, annotated) {
		return annotated
	}
	for _, name := range primaryNamesOfCopy(addon, chart) {
		if appmanifest.IsServiceName(name) && hasService(objects, name) {
			return name
		}
	}
	return annotated
}

// primaryNamesOfCopy replaces the chart's name in the annotation with the addon's, and returns one name for each
// occurrence. It returns nil if the addon has the chart's name.
func primaryNamesOfCopy(addon string, chart v1alpha1.PlanChart) []string {
	original := strings.ToLower(chart.Name)
	annotated := chart.Annotations[v1alpha1.ChartAnnotationPrimary]
	if original == addon || original == "" || len(annotated) > validation.DNS1123SubdomainMaxLength {
		return nil
	}
	return manifest.NamesInCopy(annotated, original, addon)
}

func hasService(objects manifest.Set, name string) bool {
	_, found := objects.Find(manifest.ID{APIVersion: "v1", Kind: "Service", Name: name})
	return found
}

// resolvePrimary writes the name of the primary Service to the chart's annotation, from which the guardrails, the plan
// and the API server read it.
func (c *Checked) resolvePrimary(addon string, objects manifest.Set) {
	primary := PrimaryOf(addon, c.Chart.Facts, objects)
	if primary == c.primary() {
		return
	}
	resolved := *c.Chart // the original is shared by all copies
	resolved.Facts.Annotations = maps.Clone(resolved.Facts.Annotations)
	resolved.Facts.Annotations[v1alpha1.ChartAnnotationPrimary] = primary
	c.Chart = &resolved
	c.isCopy = true
}

// resolveDeployedPrimary uses the deployed Services if a blocked chart has rendered no primary. Otherwise, the plan of a
// running copy would name the original's Service.
func (c *Checked) resolveDeployedPrimary(addon string, deployed manifest.Set) {
	if c.Blocked() {
		c.resolvePrimary(addon, slices.Concat(c.Objects, deployed))
	}
}
