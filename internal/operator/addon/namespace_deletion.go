package addon

import (
	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"zaentrum.io/zae/internal/kube/informer"
)

// watchNamespace detects the deletion of the watched namespace. Five seconds later Kubernetes deletes its contents in
// no particular order, including the operator's Role and possibly the operator. A finalizer that is still set by then
// blocks the namespace's deletion forever. A cluster-wide operator keeps its permissions, so it gets a nil informer.
func watchNamespace(mgr ctrl.Manager, namespace string) (*informer.Informer[*corev1.Namespace], error) {
	if namespace == "" {
		return nil, nil
	}
	c, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	// A Role in the namespace can authorize this path. A watch with a field selector would need a ClusterRole.
	request := c.RESTClient().Get().AbsPath("/api/v1/watch/namespaces", namespace)
	watch := informer.New(informer.WatchOnly(request.Watch), informer.Options[*corev1.Namespace]{Name: "namespaces"})
	return watch, mgr.Add(watch)
}

// cachedNamespaceTerminating reports whether the watch has seen the deletion of the namespace.
func (r *reconciler) cachedNamespaceTerminating(name string) bool {
	if r.namespace == nil {
		return false
	}
	namespace := r.namespace.Get("", name)
	return namespace != nil && namespace.DeletionTimestamp != nil
}
