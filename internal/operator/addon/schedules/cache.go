package schedules

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// Kind is the kind of CronJobs.
var Kind = batchv1.SchemeGroupVersion.WithKind(manifest.CronJobKind)

// Cache adds the addons' CronJobs to the manager's cache. It has its own informer, so that addons without a schedule work
// even if the operator has no permission for CronJobs.
type Cache struct {
	others   apply.Lister
	cronJobs *informer.Informer[*unstructured.Unstructured]

	denial  atomic.Pointer[error] // set while CronJobs cannot be watched
	settled chan struct{}         // closed after the first sync or failure
	settle  sync.Once
}

// NewCache returns a cache that watches namespace, or all namespaces if it is empty, while mgr is the leader.
func NewCache(mgr manager.Manager, namespace string) (*Cache, error) {
	dynamicClient, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	resource := dynamicClient.Resource(batchv1.SchemeGroupVersion.WithResource("cronjobs")).Namespace(namespace)
	byAddon := func(o any) ([]string, error) { return []string{resources.AddonOf(o.(client.Object)).String()}, nil }

	c := &Cache{others: mgr.GetCache(), settled: make(chan struct{})}
	c.cronJobs = informer.New(informer.Select(resource, v1alpha1.LabelAddon, ""), informer.Options[*unstructured.Unstructured]{
		Name:      "cronjobs",
		Indexers:  toolscache.Indexers{resources.IndexAddon: byAddon, toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc},
		Transform: apply.Pack(v1alpha1.ReservedPrefix, v1alpha1.LabelAddon),
		OnState:   c.setState,
	})
	return c, mgr.Add(c.cronJobs)
}

// setState hides the cached CronJobs during a denial. Other failures keep them in use.
func (c *Cache) setState(_ context.Context, err error) {
	if err == nil {
		c.denial.Store(nil)
	} else if apierrors.IsForbidden(err) {
		c.denial.Store(&err)
	}
	c.settle.Do(func() { close(c.settled) })
}

// CheckKind implements apply.Cluster.CheckKind. After a denial, the error names the missing permission.
func (c *Cache) CheckKind(gvk schema.GroupVersionKind) error {
	if gvk != Kind {
		return nil
	}
	if denial := c.denial.Load(); denial != nil {
		return apply.RequestError(*denial, "watch CronJobs")
	}
	if !c.cronJobs.HasSynced() {
		return &engine.Waiting{Reason: "waiting for the list of CronJobs", After: time.Second}
	}
	return nil
}

// List implements apply.Lister. It selects CronJobs by namespace and by resources.IndexAddon.
func (c *Cache) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	out, ok := list.(*unstructured.UnstructuredList)
	if !ok || out.GetKind() != manifest.CronJobKind+"List" {
		return c.others.List(ctx, list, opts...)
	}

	options := new(client.ListOptions).ApplyOptions(opts)
	index := toolscache.NamespaceIndex
	key := options.Namespace
	if options.FieldSelector != nil {
		addon, _ := options.FieldSelector.RequiresExactMatch(resources.IndexAddon)
		index = resources.IndexAddon
		key = types.NamespacedName{Namespace: options.Namespace, Name: addon}.String()
	}
	for _, cronJob := range c.byIndex(index, key) {
		out.Items = append(out.Items, *cronJob.DeepCopy())
	}
	return nil
}

// Of returns the CronJobs that have an addon's label, regardless of owner. They must not be modified.
func (c *Cache) Of(addon types.NamespacedName) (cronJobs manifest.Set) {
	for _, cronJob := range c.byIndex(resources.IndexAddon, addon.String()) {
		cronJobs = append(cronJobs, manifest.Object{Tree: apply.Unpack(cronJob.Object)})
	}
	return cronJobs
}

func (c *Cache) byIndex(index, key string) []*unstructured.Unstructured {
	if c.denial.Load() != nil {
		return nil
	}
	return c.cronJobs.ByIndex(index, key)
}

// String keeps controller-runtime from logging the struct's fields, which would be a data race.
func (c *Cache) String() string { return "cronjobs" }

// Start implements source.Source. It enqueues the addon of a CronJob that changes.
func (c *Cache) Start(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	_, err := c.cronJobs.AddEventHandler(informer.Handler[*unstructured.Unstructured](func(before, after *unstructured.Unstructured) {
		queue.Add(reconcile.Request{NamespacedName: resources.AddonOf(cmp.Or(after, before))})
	}))
	return err
}

// WaitForSync delays the controller's start until the CronJobs are cached, or the watch has failed.
func (c *Cache) WaitForSync(ctx context.Context) error {
	select {
	case <-c.settled:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
