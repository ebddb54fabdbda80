package main

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"zaentrum.io/zae/testbed/internal/bench"
)

// waitReady watches the addons, or for the other tools the Deployments, until all are ready at the given generation.
func (t *trial) waitReady(ctx context.Context, generation int64) error {
	resource, want := schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}, t.addons*bench.Deployments
	if t.stack != nil {
		resource, want = schema.GroupVersionResource{Group: "zaentrum.io", Version: "v1alpha1", Resource: "zaentrumaddons"}, t.addons
	}
	config, err := t.bed.RestConfig()
	if err != nil {
		return err
	}
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	ready := map[string]bool{}
	for len(ready) < want { // the server may close a watch
		w, err := client.Resource(resource).Namespace(bench.Namespace).Watch(ctx, metav1.ListOptions{ResourceVersion: "0"})
		if err != nil {
			return fmt.Errorf("%d of %d %s are ready: %w", len(ready), want, resource.Resource, err)
		}
		for event := range w.ResultChan() {
			if u, ok := event.Object.(*unstructured.Unstructured); ok && isReady(u, generation) {
				ready[u.GetName()] = true
			}
			if len(ready) == want {
				break
			}
		}
		w.Stop()
	}
	return nil
}

func isReady(u *unstructured.Unstructured, generation int64) bool {
	const one = int64(1)
	status, _ := u.Object["status"].(map[string]any)
	rolledOut := status["replicas"] == one && status["updatedReplicas"] == one && status["availableReplicas"] == one
	return status["observedGeneration"] == generation && (rolledOut || status["phase"] == "Ready")
}
