package stack

import (
	"context"
	"crypto/rand"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
)

var (
	postgresClusters = schema.GroupVersionResource{Group: "postgresql.cnpg.io", Version: "v1", Resource: "clusters"}
	secrets          = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}
)

const fakeReadyStatus = `{"status": {"phase": "Simulated by a fake operator", "conditions": [
	{"type": "Ready", "status": "True", "reason": "Fake", "message": "no database runs", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`

// fakePostgresOperator imitates CloudNativePG: it creates each new Cluster's Secret and reports the Cluster as Ready.
// It runs no database.
type fakePostgresOperator struct{ client dynamic.Interface }

// StartFakePostgresOperator runs a fake CloudNativePG operator for all namespaces until ctx is done.
func (s *Stack) StartFakePostgresOperator(ctx context.Context) error {
	config, err := s.Bed.RestConfig()
	if err != nil {
		return err
	}
	config.UserAgent = "fake-postgres-operator"
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		// The CRD is missing until a service needs it.
		if err := (fakePostgresOperator{client}).run(ctx); err != nil && !apierrors.IsNotFound(err) && ctx.Err() == nil {
			s.logf("fake PostgreSQL operator: %v", err)
		}
	}, time.Second)
	return nil
}

func (f fakePostgresOperator) run(ctx context.Context) error {
	w, err := f.client.Resource(postgresClusters).Watch(ctx, metav1.ListOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	defer w.Stop()
	for event := range w.ResultChan() {
		if cluster, ok := event.Object.(*unstructured.Unstructured); ok && event.Type == watch.Added && cluster.Object["status"] == nil {
			if err := f.provision(ctx, cluster); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f fakePostgresOperator) provision(ctx context.Context, cluster *unstructured.Unstructured) error {
	secret := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Secret", "stringData": map[string]any{"username": "app", "password": rand.Text()},
	}}
	secret.SetName(cluster.GetName() + "-app")
	secret.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(cluster, cluster.GroupVersionKind())})
	// Applying also takes over the Secret of a deleted Cluster that the garbage collector has not removed yet.
	options := metav1.ApplyOptions{FieldManager: "fake-postgres-operator", Force: true}
	if _, err := f.client.Resource(secrets).Namespace(cluster.GetNamespace()).Apply(ctx, secret.GetName(), secret, options); err != nil {
		return err
	}
	_, err := f.client.Resource(postgresClusters).Namespace(cluster.GetNamespace()).
		Patch(ctx, cluster.GetName(), types.MergePatchType, []byte(fakeReadyStatus), metav1.PatchOptions{}, "status")
	return err
}
