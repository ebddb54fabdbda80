package problem

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
)

var restoreNode = step("Start the node that is NotReady. If it still runs, repair its kubelet or switch it off; if it will never return, delete it", lostnode.Command, "")

// checkNodesFirst precedes the step of a fault that a node may have caused before Kubernetes has noticed its loss.
const checkNodesFirst = "Check " + lostnode.Command + ", which shows a lost node within a minute. If all stay Ready, "

// ComponentsToRead returns the components whose pods can explain a fault: those that are down, and the API server.
func (in *Input) ComponentsToRead() (names []string) {
	componentsDown(in, func(name string, f *finding) {
		if f != nil {
			names = append(names, name)
		}
	})
	if len(names) > 0 || in.addressDown() {
		names = append(names, apiServer)
	}
	return names
}

// withLostNode adds what a component's pods show about their nodes to its finding, which may be nil.
func (in *Input) withLostNode(component string, f *finding) *finding {
	if f == nil {
		return nil
	}
	pods := in.podsOf(component)
	if i := slices.IndexFunc(pods, lostnode.Has); i >= 0 {
		f.detail += "; " + lostnode.Describe(pods[i])
		f.next = restoreNode
		return f
	}
	f.nodeSuspected = slices.ContainsFunc(pods, in.mayBeLost)
	return f
}

// mayBeLost reports whether a pod counts as ready, and may be on another node than this server.
func (in *Input) mayBeLost(pod *corev1.Pod) bool {
	elsewhere := func(server *corev1.Pod) bool { return server.Spec.NodeName != pod.Spec.NodeName }
	return object.IsPodReady(pod) && slices.ContainsFunc(in.podsOf(apiServer), elsewhere)
}

func (in *Input) podsOf(component string) (pods []*corev1.Pod) {
	for _, pod := range in.ComponentPods {
		if pod.Labels[LabelComponent] == component {
			pods = append(pods, &pod)
		}
	}
	return pods
}
