package logs

import (
	"context"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

// ControlledPod is a pod of one of an addon's components or Jobs.
type ControlledPod struct {
	*corev1.Pod
	Workload string
	// Old is set if the pod's Deployment has moved on to another ReplicaSet.
	Old bool
}

// ControlledPods returns the pods that an addon controls, newest first. It fails with fault.Unavailable if the server may
// not list them.
func (s *Service) ControlledPods(ctx context.Context, addon *v1alpha1.ZaentrumAddon) ([]ControlledPod, error) {
	f := s.newFinder(addon.Name)
	f.uid = addon.UID
	pods, err := f.podsOf(ctx, addon)
	if err != nil {
		return nil, err
	}

	superseded := supersededReplicaSets(f.replicaSets)
	controlled := make([]ControlledPod, len(pods))
	for i, p := range pods {
		controlled[i] = ControlledPod{Pod: p.Pod, Workload: p.workload, Old: superseded[controllerUID(p.Pod)]}
	}
	return controlled, nil
}

// supersededReplicaSets marks the ReplicaSets whose Deployment has one with a higher revision. Their age does not show that,
// because a rollback reuses an earlier ReplicaSet and raises its revision.
func supersededReplicaSets(replicaSets []metav1.PartialObjectMetadata) map[types.UID]bool {
	highest := map[types.UID]int64{} // by Deployment
	for _, set := range replicaSets {
		deployment := controllerUID(&set)
		highest[deployment] = max(highest[deployment], revisionOf(&set))
	}
	superseded := map[types.UID]bool{}
	for _, set := range replicaSets {
		superseded[set.UID] = revisionOf(&set) < highest[controllerUID(&set)]
	}
	return superseded
}

func revisionOf(replicaSet metav1.Object) int64 {
	revision, _ := strconv.ParseInt(replicaSet.GetAnnotations()["deployment.kubernetes.io/revision"], 10, 64) // 0 if it has none
	return revision
}
