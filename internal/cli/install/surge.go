package install

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// apiLacksRoom reports whether a quota or other pods block the API server's new pod, while an old one remains.
func (in *installation) apiLacksRoom(ctx context.Context) (bool, error) {
	api := in.apiTarget()
	live, err := get(ctx, in.Kube, api.QualifiedID())
	if live == nil || !health.HasOldPods(live) {
		return false, err
	}
	if health.BlockedByQuota(live) {
		return in.dryRunPod(ctx, api.Object) != nil, nil // the condition can be outdated
	}

	pods, err := in.podsOf(ctx, api.QualifiedID())
	return slices.ContainsFunc(pods, health.BlockedByOtherPods), err
}

// blockedByOldPod reports whether the API server's new pod has no room, but would fit in place of the old one.
func (in *installation) blockedByOldPod(ctx context.Context) (bool, error) {
	if blocked, err := in.apiLacksRoom(ctx); err != nil || !blocked {
		return false, err
	}
	pods, err := in.podsOf(ctx, in.apiTarget().QualifiedID())
	if err != nil {
		return false, err
	}

	placed := placedPods(pods)
	if len(placed) != 1 {
		return false, nil
	}
	return in.fitsInPlaceOf(ctx, placed[0])
}

// placedPods returns the pods that occupy a node, including those that are terminating.
func placedPods(pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return p.Spec.NodeName == "" || object.HasExited(p) })
}

func (in *installation) fitsInPlaceOf(ctx context.Context, old *corev1.Pod) (bool, error) {
	next, err := podTemplate(in.apiTarget().Tree)
	if err != nil {
		return false, err
	}
	if asksForMore(&next.Spec, &old.Spec) {
		return false, nil
	}

	var quotas corev1.ResourceQuotaList
	if err := in.Kube.List(ctx, &quotas, client.InNamespace(in.Namespace)); err != nil {
		return false, err
	}
	if slices.ContainsFunc(quotas.Items, func(q corev1.ResourceQuota) bool { return !admitsReplacement(&q, &old.Spec) }) {
		return false, nil
	}

	var node corev1.Node
	if err := in.Kube.Get(ctx, client.ObjectKey{Name: old.Spec.NodeName}, &node); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	return acceptsReplacement(&node, &next.Spec, &old.Spec), nil
}

// quotaUsage returns a pod's resources by their names in a quota.
func quotaUsage(pod *corev1.PodSpec) corev1.ResourceList {
	usage := corev1.ResourceList{}
	for _, container := range pod.Containers {
		if container.Name != apiContainer { // an injected sidecar is the same in both pods
			continue
		}
		for name, limit := range container.Resources.Limits {
			usage["limits."+name] = limit
			usage["requests."+name] = limit // the default
		}
		for name, request := range container.Resources.Requests {
			usage["requests."+name] = request
		}
	}
	return usage
}

func asksForMore(next, old *corev1.PodSpec) bool {
	freed := quotaUsage(old)
	for name, needed := range quotaUsage(next) {
		if needed.Cmp(freed[name]) > 0 {
			return true
		}
	}
	return false
}

// admitsReplacement reports whether a quota would admit the old pod again. One that is newer than the pod may be
// exceeded already, or require a limit that the pod lacks.
func admitsReplacement(quota *corev1.ResourceQuota, old *corev1.PodSpec) bool {
	usage := quotaUsage(old)
	for name, hard := range quota.Status.Hard {
		_, direct := usage[name]
		_, asRequest := usage["requests."+name]
		counted := direct || asRequest || name == corev1.ResourcePods || name == "count/pods"
		if counted && hard.Cmp(quota.Status.Used[name]) < 0 {
			return false
		}

		resource := strings.TrimPrefix(strings.TrimPrefix(string(name), "requests."), "limits.")
		mandatory := resource == "cpu" || resource == "memory"
		if mandatory && !counted {
			return false
		}
	}
	return true
}

// acceptsReplacement rules out other causes on the volume's node, such as a cordon. The scheduler's message does not
// say which cause belongs to which node.
func acceptsReplacement(node *corev1.Node, next, old *corev1.PodSpec) bool {
	for _, taint := range node.Spec.Taints {
		tolerates := func(t corev1.Toleration) bool { return t.ToleratesTaint(logr.Discard(), &taint, false) }
		if taint.Effect != corev1.TaintEffectPreferNoSchedule && !slices.ContainsFunc(next.Tolerations, tolerates) {
			return false
		}
	}

	nodeAffinity := func(pod *corev1.PodSpec) *corev1.NodeAffinity {
		return cmp.Or(pod.Affinity, &corev1.Affinity{}).NodeAffinity
	}
	hasNewAffinity := nodeAffinity(next) != nil && !equality.Semantic.DeepEqual(nodeAffinity(next), nodeAffinity(old))
	return !hasNewAffinity && labels.SelectorFromSet(next.NodeSelector).Matches(labels.Set(node.Labels))
}

// expectsRoom reports whether a Deployment that has exceeded a quota can continue without the user. It is false if that
// cannot be read.
func (in *installation) expectsRoom(ctx context.Context, deployment manifest.Object) bool {
	if in.dryRunPod(ctx, deployment) == nil { // its ReplicaSet retries with a growing delay
		return true
	}
	api := in.apiTarget()
	if api == nil {
		return false
	}

	if deployment.ID().Name == apiName {
		blocked, _ := in.blockedByOldPod(ctx)
		return blocked && in.strategy.mayRecreate
	}
	pods, _ := in.podsOf(ctx, api.QualifiedID())
	return servesSQLite(api.Tree) && len(placedPods(pods)) > 1 // one of them will stop
}
