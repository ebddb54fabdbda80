package preupgrade

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// immediateDeployments names the Deployments that have nothing to protect: the live ones that do not serve, and the new
// ones that no live Service would send requests to.
func (u Upgrade) immediateDeployments() (names []string) {
	for _, live := range u.Live {
		if object.IsDeployment(live) && !u.serves(live) {
			names = append(names, live.ID().Name)
		}
	}
	for _, desired := range u.Desired {
		if _, exists := u.Live.Find(desired.ID()); exists || !object.IsDeployment(desired) {
			continue
		}
		if !slices.ContainsFunc(u.Live, func(o manifest.Object) bool { return selects(o, desired) }) {
			names = append(names, desired.ID().Name)
		}
	}
	slices.Sort(names)
	return names
}

// otherThanPrimary names the desired Deployments that the primary Service does not select.
func (u Upgrade) otherThanPrimary() (names []string) {
	for _, o := range u.Desired {
		isPrimary := func(service manifest.Object) bool { return service.ID().Name == u.Primary && selects(service, o) }
		if object.IsDeployment(o) && !slices.ContainsFunc(u.Desired, isPrimary) {
			names = append(names, o.ID().Name)
		}
	}
	slices.Sort(names)
	return names
}

// serves reports whether a live Deployment has a ready pod, or lacks one only because it was stopped or restarted.
func (u Upgrade) serves(live manifest.Object) bool {
	name := live.ID().Name
	component := u.component(name)
	stopped := values.At[string](live.Tree, "metadata", "annotations", v1alpha1.AnnotationResume) != ""
	earlier := u.Previous.Progress
	servedBefore := u.Previous.Healthy || (earlier != nil && !slices.Contains(earlier.Immediate, name))
	return component.Ready > 0 || stopped || (servedBefore && isStarting(component))
}

func isStarting(c v1alpha1.Component) bool { return c.Desired > 0 && c.Ready == 0 && !c.Failing }

func (u Upgrade) component(name string) v1alpha1.Component {
	i := slices.IndexFunc(u.Components, func(c v1alpha1.Component) bool { return c.Name == name })
	if i < 0 {
		return v1alpha1.Component{}
	}
	return u.Components[i]
}

// waitingDeployments returns the live Deployments that keep their version, including those that the chart no longer renders.
func (u Upgrade) waitingDeployments(immediate []string) (waiting []deployment) {
	for _, live := range u.Live {
		name := live.ID().Name
		if !object.IsDeployment(live) || slices.Contains(immediate, name) {
			continue
		}
		sharesClaim := slices.ContainsFunc(u.Jobs, func(job Job) bool { return shareClaim(job.Object, live) })
		waiting = append(waiting, deployment{
			name:      name,
			exclusive: live.UsesRecreate() && sharesClaim,
			starting:  isStarting(u.component(name)),
			hasPods:   u.hasPods(live),
		})
	}
	return waiting
}

// hasPods reports whether a live Deployment asks for a pod, or still has one. The operator may not be allowed to watch pods.
func (u Upgrade) hasPods(live manifest.Object) bool {
	name := live.ID().Name
	counted := values.At[int64](live.Tree, "status", "replicas") + values.At[int64](live.Tree, "status", "terminatingReplicas")
	isActive := func(p *corev1.Pod) bool { return p.Labels[v1alpha1.LabelComponent] == name && !object.HasExited(p) }
	return u.component(name).Desired > 0 || counted > 0 || slices.ContainsFunc(u.Pods, isActive)
}

func shareClaim(a, b manifest.Object) bool {
	others := object.MountedClaims(b)
	return slices.ContainsFunc(object.MountedClaims(a), func(claim string) bool { return slices.Contains(others, claim) })
}

// selectsOnly reports whether a Service, as it is and as it will be, selects some of the named Deployments and no other.
// Such a Service changes with them, because a Job may reach them through it.
func (u Upgrade) selectsOnly(service manifest.ID, names []string) bool {
	live, _ := u.Live.Find(service)
	desired, _ := u.Desired.Find(service)
	found := false
	for _, o := range slices.Concat(u.Live, u.Desired) {
		if !selects(live, o) && !selects(desired, o) {
			continue
		}
		if !slices.Contains(names, o.ID().Name) {
			return false
		}
		found = true
	}
	return found
}

func isService(o manifest.Object) bool { return object.Is(o, "", "Service") }

// selects reports whether the first object is a Service that selects the pods of the second, which is a Deployment.
func selects(service, deployment manifest.Object) bool {
	if !isService(service) || !object.IsDeployment(deployment) {
		return false
	}
	// Labels of another type select nothing, and the API server rejects them.
	selector, _, _ := unstructured.NestedNullCoercingStringMap(service.Tree, "spec", "selector")
	podLabels, _, _ := unstructured.NestedNullCoercingStringMap(deployment.Tree, "spec", "template", "metadata", "labels")
	return len(selector) > 0 && labels.SelectorFromValidatedSet(selector).Matches(labels.Set(podLabels))
}
