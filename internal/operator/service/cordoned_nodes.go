package service

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// annotationSelectedNode is set by the scheduler on a PVC whose volume is created for its first pod.
const annotationSelectedNode = "volume.kubernetes.io/selected-node"

// cordonProblem names the cordoned node that has the volume of an unscheduled pod, or returns "".
func (p *pass) cordonProblem(ctx context.Context, pods []corev1.Pod) (string, error) {
	for _, pvc := range p.volumes.claims {
		name := pvc.Annotations[annotationSelectedNode]
		awaited := slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Spec.NodeName == "" && mounts(&pod, pvc.Name) })
		if name == "" || !awaited {
			continue
		}
		var node corev1.Node
		if err := p.Live.Get(ctx, client.ObjectKey{Name: name}, &node); client.IgnoreNotFound(err) != nil {
			return "", err
		}
		if node.Spec.Unschedulable {
			return fmt.Sprintf("volume %s is on the cordoned node %s; after its maintenance, run kubectl uncordon %[2]s", pvc.Name, name), nil
		}
	}
	return "", nil
}
