package capability

import (
	"context"
	"fmt"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/lostnode"
)

// needsPolling reports whether a problem depends on objects that are not watched: pods, webhooks or other releases.
func (o *observation) needsPolling() bool {
	return o.webhookProblem != "" || slices.ContainsFunc(o.workloads, (*liveWorkload).waitsForPods) ||
		(len(o.workloads) == 0 && slices.ContainsFunc(o.crds, func(crd liveCRD) bool { return crd.claimed }))
}

func (w *liveWorkload) waitsForPods() bool { return w.problem != "" && w.problem != scaledToZero }

// probeWebhooks returns the reason why one of the named validating webhooks cannot serve requests, or "".
func (c *cluster) probeWebhooks(ctx context.Context, names []string) (string, error) {
	if len(names) == 0 {
		return "", nil
	}
	var list admissionv1.ValidatingWebhookConfigurationList
	if err := c.kube.List(ctx, &list); err != nil {
		return "", err
	}
	configs := map[string]admissionv1.WebhookClientConfig{}
	for _, item := range list.Items {
		for _, webhook := range item.Webhooks {
			configs[webhook.Name] = webhook.ClientConfig
		}
	}
	for _, name := range names {
		switch config, ok := configs[name]; {
		case !ok:
			return fmt.Sprintf("webhook %s is not registered", name), nil
		case len(config.CABundle) == 0:
			return fmt.Sprintf("webhook %s has no CA bundle", name), nil
		case config.Service != nil:
			if ready, err := c.hasReadyEndpoint(ctx, config.Service); !ready {
				return fmt.Sprintf("webhook %s has no ready endpoints", name), err
			}
		}
	}
	return "", nil
}

func (c *cluster) hasReadyEndpoint(ctx context.Context, service *admissionv1.ServiceReference) (bool, error) {
	var list discoveryv1.EndpointSliceList
	err := c.kube.List(ctx, &list, client.InNamespace(service.Namespace), client.MatchingLabels{discoveryv1.LabelServiceName: service.Name})
	return slices.ContainsFunc(list.Items, func(slice discoveryv1.EndpointSlice) bool {
		return slices.ContainsFunc(slice.Endpoints, func(e discoveryv1.Endpoint) bool { return ptr.Deref(e.Conditions.Ready, true) })
	}), err
}

// diagnosePods returns the reason why a pod of w is unavailable, or "". It only adds detail, so it ignores failed reads.
func (c *cluster) diagnosePods(ctx context.Context, w *liveWorkload) string {
	var pods corev1.PodList
	_ = c.kube.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels(w.pod.Labels))
	for _, pod := range pods.Items {
		for _, condition := range pod.Status.Conditions {
			if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse {
				return condition.Reason
			}
		}
		for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if waiting := container.State.Waiting; waiting != nil {
				return c.explainWaiting(ctx, &pod, waiting.Reason)
			}
		}
	}
	for _, pod := range pods.Items { // last, because such a pod remains after it is replaced
		if lostnode.Has(&pod) {
			return lostnode.Describe(&pod) + ": run " + lostnode.Command
		}
	}
	return ""
}

var failedVolume = lazy.Regexp(`for volume "([a-z0-9.-]+)"`)

// explainWaiting checks for a failed mount, which the kubelet reports only in an event.
func (c *cluster) explainWaiting(ctx context.Context, pod *corev1.Pod, reason string) string {
	if reason != "ContainerCreating" && reason != "PodInitializing" {
		return reason
	}
	var events corev1.EventList
	_ = c.kube.List(ctx, &events, client.InNamespace(pod.Namespace), client.MatchingFields{"involvedObject.uid": string(pod.UID), "reason": "FailedMount"})
	for _, event := range events.Items {
		if match := failedVolume().FindStringSubmatch(event.Message); match != nil {
			return "FailedMount " + match[1]
		}
	}
	return reason
}
