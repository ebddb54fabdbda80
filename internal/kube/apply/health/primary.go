package health

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// SelectsNoPods reports whether the named Service in objects selects none of their Deployments. It is false if no
// Deployment asks for a pod, because such an addon is not expected to answer.
func SelectsNoPods(objects manifest.Set, service string) bool {
	i := slices.IndexFunc(objects, func(o manifest.Object) bool { return object.Is(o, "", "Service") && o.ID().Name == service })
	if i < 0 {
		return false
	}
	selector, _, _ := unstructured.NestedNullCoercingStringMap(objects[i].Tree, "spec", "selector")
	hasPods := false
	for _, o := range objects {
		if !object.IsDeployment(o) {
			continue
		}
		podLabels, _, _ := unstructured.NestedNullCoercingStringMap(o.Tree, "spec", "template", "metadata", "labels")
		if len(selector) > 0 && labels.SelectorFromValidatedSet(selector).Matches(labels.Set(podLabels)) {
			return false
		}
		hasPods = hasPods || intAt(o.Unstructured(), 1, "spec", "replicas") > 0
	}
	return hasPods
}

// CheckPrimary degrades the status if no request to the primary Service can reach a pod.
func (h *Status) CheckPrimary(live manifest.Set, primary string) {
	if SelectsNoPods(live, primary) {
		h.worsen(Degraded, "Service/"+primary+": the primary Service selects none of the addon's pods", "")
	}
}
