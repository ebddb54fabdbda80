package cluster

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

const (
	// DrainPoll is how soon a caller of Draining should check again. No event marks the end.
	DrainPoll = 100 * time.Millisecond
	// maxWatchLag is how far a watch can lag unnoticed. client-go closes a dead connection after 45 seconds.
	maxWatchLag = time.Minute
	// listTimeout is short because one worker serves all event streams.
	listTimeout = 2 * time.Second
)

// Draining reports whether this replica can still send a request to an old pod, although the operator reports the
// rollout as complete. The operator does not wait for the terminating pod of an addon with one component, and cannot
// know whether this replica's watch has seen the deletion.
func (e *Endpoints) Draining(ctx context.Context, addon *v1alpha1.ZaentrumAddon) bool {
	if e == nil || addon.Status.Plan == nil {
		return false
	}
	age := e.client.Now().Sub(replacedAt(addon))
	if age >= maxWatchLag {
		return false
	}

	primary := addon.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary]
	if cached := e.backend(primary); cached != nil {
		if live, err := e.liveBackend(ctx, cached.service); err == nil {
			cached = e.backend(primary) // it may have caught up during the request
			return cached == nil || !slices.Equal(cached.servingUIDs(), live.servingUIDs())
		}
	}
	// Without a cache that can be verified, wait as long as the operator does for a Service.
	return age < health.DrainGrace
}

// replacedAt returns when the only component of an addon last completed a rollout that had old pods, or the zero time.
func replacedAt(addon *v1alpha1.ZaentrumAddon) time.Time {
	status := &addon.Status
	ready := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || len(status.Components) != 1 || status.Components[0].Reason != "" {
		return time.Time{}
	}

	restarted := status.Components[0].RestartedAt
	upgraded := len(status.History) > 0 && status.History[0].Revision > 1
	switch {
	case restarted == nil && !upgraded:
		return time.Time{}
	case ready.LastTransitionTime.Before(restarted): // a failed Job keeps the condition false throughout a restart
		return restarted.Time
	}
	return ready.LastTransitionTime.Time
}

// liveBackend reads a Service's pods from the Kubernetes API server.
func (e *Endpoints) liveBackend(ctx context.Context, service *corev1.Service) (*backend, error) {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()

	var list corev1.PodList
	ofAddon := client.MatchingLabels{v1alpha1.LabelAddon: addonOf(service)}
	if err := e.client.API.List(ctx, &list, client.InNamespace(e.client.Namespace), ofAddon, componentPods); err != nil {
		return nil, err
	}
	pods := make([]*corev1.Pod, len(list.Items))
	for i := range list.Items {
		pods[i] = &list.Items[i]
	}
	return newBackend(service, pods), nil
}
