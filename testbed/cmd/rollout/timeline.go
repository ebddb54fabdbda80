package main

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"

	"zaentrum.io/zae/testbed/stack"
)

// The milestones of a change.
const (
	deploymentApplied = "Deployment applied"
	podReady          = "new pod ready"
	oldPodExited      = "old pod exited"
	addonReady        = "addon Ready"
	commandExited     = "command exited"
)

var milestones = []string{deploymentApplied, podReady, oldPodExited, addonReady, commandExited}

// timeline records when the current change first reaches each milestone.
type timeline struct {
	mu      sync.Mutex
	release string
	began   time.Time
	reached map[string]time.Duration
}

func (t *timeline) begin(release string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.release = release
	t.began = time.Now()
	t.reached = map[string]time.Duration{}
}

func (t *timeline) mark(release, milestone string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if _, seen := t.reached[milestone]; release == t.release && !seen {
		t.reached[milestone] = time.Since(t.began)
	}
}

func (t *timeline) end() map[string]time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.reached)
}

// watchSeconds is longer than any run. By default, the API server ends a watch after half an hour.
const watchSeconds int64 = 24 * 60 * 60

type object = *unstructured.Unstructured

// watchTimeline marks the milestones that the Kubernetes API shows.
func watchTimeline(ctx context.Context, cluster *stack.Real) (*timeline, error) {
	config, err := cluster.Node.RestConfig()
	if err != nil {
		return nil, err
	}
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return nil, err
	}

	t := &timeline{reached: map[string]time.Duration{}}
	observers := map[schema.GroupVersionResource]func(before, after object){
		{Group: "apps", Version: "v1", Resource: "deployments"}:                 t.observeDeployment,
		{Version: "v1", Resource: "pods"}:                                       t.observePod,
		{Group: "zaentrum.io", Version: "v1alpha1", Resource: "zaentrumaddons"}: t.observeAddon,
	}
	for resource, observe := range observers {
		changes, err := client.Resource(resource).Namespace(cluster.Namespace).Watch(ctx, metav1.ListOptions{TimeoutSeconds: new(watchSeconds)})
		if err != nil {
			return nil, fmt.Errorf("watch %s: %w", resource.Resource, err)
		}
		go observeChanges(changes, observe)
	}
	return t, nil
}

// observeChanges passes each version of an object to observe, with the previous version or an empty object.
func observeChanges(changes watch.Interface, observe func(before, after object)) {
	previous := map[types.UID]unstructured.Unstructured{}
	for event := range changes.ResultChan() {
		if after, ok := event.Object.(object); ok {
			before := previous[after.GetUID()]
			observe(&before, after)
			previous[after.GetUID()] = *after
		}
	}
}

func (t *timeline) observeDeployment(before, after object) {
	if after.GetGeneration() != before.GetGeneration() {
		t.mark(after.GetName(), deploymentApplied)
	}
}

func (t *timeline) observePod(before, after object) {
	release := after.GetLabels()["app"]
	if isReady(after) && !isReady(before) {
		t.mark(release, podReady)
	}
	if hasExited(after) && !hasExited(before) {
		t.mark(release, oldPodExited)
	}
}

func (t *timeline) observeAddon(before, after object) {
	if isReady(after) && !isReady(before) {
		t.mark(after.GetName(), addonReady)
	}
}

func isReady(o object) bool {
	conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
	for _, condition := range conditions {
		if fields, _ := condition.(map[string]any); fields["type"] == "Ready" {
			return fields["status"] == "True"
		}
	}
	return false
}

func hasExited(pod object) bool {
	phase, _, _ := unstructured.NestedString(pod.Object, "status", "phase")
	return phase == "Succeeded" || phase == "Failed"
}
