package wrap

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/kube/manifest"
)

// primary is where the wrapper's own Service sends requests.
type primary struct {
	service    string
	selector   map[string]any
	targetPort any
}

func podSpec(o manifest.Object) map[string]any {
	return at[map[string]any](o.Tree, "spec", "template", "spec")
}

func countWorkloads(objects manifest.Set) (n int) {
	for _, o := range objects {
		if podSpec(o) != nil {
			n++
		}
	}
	return n
}

func hasStorage(objects manifest.Set) bool {
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		return o.ID().IsDataKind() || len(at[[]any](o.Tree, "spec", "volumeClaimTemplates")) > 0
	})
}

// findPrimary chooses among the ports of the Services that select a workload. It prefers one that is named for HTTP, and
// then the Service with the shortest name, because charts add suffixes for metrics and for their dependencies.
func findPrimary(objects manifest.Set) (best *primary) {
	bestRank := 0
	for _, o := range objects {
		selector := at[map[string]any](o.Tree, "spec", "selector")
		if o.ID().Kind != "Service" || !slices.ContainsFunc(objects, func(workload manifest.Object) bool { return selects(selector, workload) }) {
			continue
		}
		for _, port := range at[[]any](o.Tree, "spec", "ports") {
			rank := len(o.ID().Name)
			if !servesHTTP(port) {
				rank += validation.DNS1123LabelMaxLength
			}
			if best == nil || rank < bestRank {
				best, bestRank = &primary{o.ID().Name, selector, cmp.Or(at[any](port, "targetPort"), at[any](port, "port"))}, rank
			}
		}
	}
	return best
}

func servesHTTP(port any) bool {
	return slices.Contains([]string{"http", "web", "http-web", "ui"}, at[string](port, "name")) || fmt.Sprint(at[any](port, "port")) == "80"
}

func selects(selector map[string]any, workload manifest.Object) bool {
	for key, value := range selector {
		if label := at[string](workload.Tree, "spec", "template", "metadata", "labels", key); label != value {
			return false
		}
	}
	return len(selector) > 0
}
