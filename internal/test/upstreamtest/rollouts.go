package upstreamtest

import (
	"fmt"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	appsv1client "k8s.io/client-go/kubernetes/typed/apps/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// FakeRollouts reports each new generation of a Deployment or StatefulSet as rolled out, until the test ends. It covers
// the listed namespaces, or all if there are none. No pods are created.
func FakeRollouts(tb testing.TB, config *rest.Config, namespaces ...string) {
	tb.Helper()
	apps, err := appsv1client.NewForConfig(config)
	check(tb, err)
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	complete := func(resource string, o metav1.Object, observed int64, replicas int32) {
		if observed == o.GetGeneration() {
			return
		}
		patch := fmt.Appendf(nil, `{"status":{"observedGeneration":%d,"replicas":%d,"updatedReplicas":%[2]d,"readyReplicas":%[2]d,"availableReplicas":%[2]d}}`,
			o.GetGeneration(), replicas)
		// The next resync retries a failure.
		apps.RESTClient().Patch(types.MergePatchType).Namespace(o.GetNamespace()).Resource(resource).Name(o.GetName()).
			SubResource("status").Body(patch).Do(tb.Context())
	}
	handle := func(item any) {
		switch o := item.(type) {
		case *appsv1.Deployment:
			complete("deployments", o, o.Status.ObservedGeneration, *o.Spec.Replicas)
		case *appsv1.StatefulSet:
			complete("statefulsets", o, o.Status.ObservedGeneration, *o.Spec.Replicas)
		}
	}
	var running sync.WaitGroup
	tb.Cleanup(running.Wait)
	for _, namespace := range namespaces {
		for _, resource := range []string{"deployments", "statefulsets"} {
			_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
				ListerWatcher: cache.NewListWatchFromClient(apps.RESTClient(), resource, namespace, fields.Everything()),
				Handler:       cache.ResourceEventHandlerFuncs{AddFunc: handle, UpdateFunc: func(_, item any) { handle(item) }},
				ResyncPeriod:  5 * time.Second,
			})
			running.Go(func() { informer.RunWithContext(tb.Context()) })
		}
	}
}
