package health

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/kube/manifest"
)

// selectedBy returns the Deployments whose pods the named Service selects, and whether objects has that Service.
func selectedBy(objects manifest.Set, service string) (selected manifest.Set, found bool) {
	i := slices.IndexFunc(objects, func(o manifest.Object) bool { return object.Is(o, "", "Service") && o.ID().Name == service })
	if i < 0 {
		return nil, false
	}
	selector, _, _ := unstructured.NestedNullCoercingStringMap(objects[i].Tree, "spec", "selector")
	if len(selector) == 0 {
		return nil, true
	}
	for _, o := range objects {
		if !object.IsDeployment(o) {
			continue
		}
		podLabels, _, _ := unstructured.NestedNullCoercingStringMap(o.Tree, "spec", "template", "metadata", "labels")
		if labels.SelectorFromValidatedSet(selector).Matches(labels.Set(podLabels)) {
			selected = append(selected, o)
		}
	}
	return selected, true
}

// Workers names the Deployments that no Service selects. It returns nil unless one that a Service selects asks for a pod.
func Workers(objects manifest.Set) (names []string) {
	var serving manifest.Set
	for _, o := range objects {
		if object.Is(o, "", "Service") {
			selected, _ := selectedBy(objects, o.ID().Name)
			serving = append(serving, selected...)
		}
	}
	if !slices.ContainsFunc(serving, desiresPods) {
		return nil
	}

	for _, o := range objects {
		_, serves := serving.Find(o.ID())
		if object.IsDeployment(o) && !serves {
			names = append(names, o.ID().Name)
		}
	}
	return names
}

func desiresPods(o manifest.Object) bool {
	return object.IsDeployment(o) && intAt(o.Unstructured(), 1, "spec", "replicas") > 0
}

// SelectsNoPods reports whether the named Service in objects selects none of their Deployments. It is false if no
// Deployment asks for a pod, because such an addon is not expected to answer.
func SelectsNoPods(objects manifest.Set, service string) bool {
	selected, found := selectedBy(objects, service)
	return found && len(selected) == 0 && slices.ContainsFunc(objects, desiresPods)
}

// CheckPrimary worsens the status if no request to the primary Service can reach a pod, unless the chart asks for none.
func (h *Status) CheckPrimary(live manifest.Set, primary string) {
	if SelectsNoPods(live, primary) {
		h.worsen(Degraded, "Service/"+primary+": the primary Service selects none of the addon's pods", "")
		return
	}
	selected, _ := selectedBy(live, primary)
	if slices.ContainsFunc(selected, desiresPods) {
		return
	}
	for _, o := range selected.InApplyOrder() {
		deployment := o.Unstructured()
		if rendersReplicas(deployment) {
			continue
		}
		if deployment.GetAnnotations()[v1alpha1.AnnotationResume] != "" {
			h.worsen(Installing, o.ID().String()+": stopped for a backup, a restore or a database copy", "")
			continue
		}
		h.markScaledToZero(o)
	}
}

func (h *Status) markScaledToZero(deployment manifest.Object) {
	id := deployment.ID()
	reason := "scaled to zero; to start it: " + StartCommand(deployment.Unstructured().GetNamespace(), id.Name)
	for i := range h.Components {
		if c := &h.Components[i]; c.Name == id.Name {
			c.Reason = reason
			c.Code = CodeScaledToZero
			c.Failing = true
			c.RollingOut = false
		}
	}
	h.worsen(Degraded, id.String()+": "+reason, "")
}

// StayScaledToZero returns the components that CheckPrimary has marked as scaled to zero, and would mark again once the
// desired objects are applied.
func (h *Status) StayScaledToZero(desired manifest.Set, primary string) []v1alpha1.Component {
	var idle []v1alpha1.Component
	selected, _ := selectedBy(desired, primary)
	for _, o := range selected {
		i := slices.IndexFunc(h.Components, func(c v1alpha1.Component) bool {
			return c.Name == o.ID().Name && c.Code == CodeScaledToZero
		})
		setsReplicas := object.Map(o.Tree["spec"])["replicas"] != nil
		if i >= 0 && !setsReplicas {
			idle = append(idle, h.Components[i])
		} else if desiresPods(o) {
			return nil
		}
	}
	return idle
}

// StartCommand returns the command that starts a Deployment that was scaled to zero.
func StartCommand(namespace, deployment string) string {
	return fmt.Sprintf("kubectl scale deployment/%s -n %s --replicas=1", deployment, namespace)
}

// rendersReplicas reports whether a live Deployment has the chart's number of replicas. The operator's field manager
// loses that field when another one changes it, and never has it if the chart omits it.
func rendersReplicas(deployment *unstructured.Unstructured) bool {
	for _, entry := range object.Items(object.Map(deployment.Object["metadata"])["managedFields"]) {
		if entry["manager"] == v1alpha1.FieldManager && fieldset.OfUnstructured(entry).Owns("spec", "replicas") {
			return true
		}
	}
	return false
}
