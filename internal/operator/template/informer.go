package template

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/manifest"
)

// scope identifies an informer. An empty namespace or name matches all.
type scope struct {
	kind            schema.GroupVersionKind
	namespace, name string
	owned           bool // only objects with the owner label
}

// id returns an ID that has only the scope's kind.
func (s scope) id() manifest.ID {
	return manifest.ID{APIVersion: s.kind.GroupVersion().String(), Kind: s.kind.Kind}
}

type objectCache = informer.Informer[*unstructured.Unstructured]

// scopeCache caches one scope. It stops at the first error, so that a cache that may be stale is never read.
type scopeCache struct {
	objects *objectCache
	stop    context.CancelFunc
	started time.Time
	settled chan struct{} // closed once the cache is current or has failed
	err     atomic.Pointer[error]
}

const (
	indexLabel = "label"         // key=value, also for the owner annotation; and orphanKeys
	syncWait   = 2 * time.Second // after this, instances requeue instead of occupying a worker
)

func (s scope) labelIndex(o any) (entries []string, _ error) {
	for key, value := range o.(client.Object).GetLabels() {
		selectable := !s.owned && (s.kind == namespaceKind || strings.HasPrefix(key, templatesv1.PrefixFields))
		if key == templatesv1.LabelOwner || selectable {
			entries = append(entries, key+"="+value)
		}
	}
	if s.owned {
		entries = append(entries, templatesv1.AnnotationOwner+"="+ownerKey(o.(*unstructured.Unstructured)))
	}
	return append(entries, s.orphanKeys(o.(*unstructured.Unstructured))...), nil
}

// ownerKey returns the namespace/name of the instance that rendered an object, without copying its annotations.
func ownerKey(u *unstructured.Unstructured) string {
	key, _, _ := unstructured.NestedString(u.Object, "metadata", "annotations", templatesv1.AnnotationOwner)
	return key
}

func ownerUID(u *unstructured.Unstructured) string {
	uid, _, _ := unstructured.NestedString(u.Object, "metadata", "labels", templatesv1.LabelOwner)
	return uid
}

func (w *watches) start(s scope, resource dynamic.ResourceInterface) *scopeCache {
	ctx, stop := context.WithCancel(w.base)
	c := &scopeCache{stop: stop, started: time.Now(), settled: make(chan struct{})}
	var labelSelector, fieldSelector string
	transform := cache.TransformStripManagedFields()
	if s.owned {
		labelSelector = templatesv1.LabelOwner
		transform = apply.Compact("/") // no name has this prefix, so every Secret is reduced to digests
	}
	if s.name != "" {
		fieldSelector = fields.OneTermEqualSelector("metadata.name", s.name).String()
	}

	c.objects = informer.New(informer.Select(resource, labelSelector, fieldSelector), informer.Options[*unstructured.Unstructured]{
		Name:        s.kind.Kind,
		Transform:   transform,
		SkipInitial: true,
		Quiet:       true,
		Indexers:    toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc, indexLabel: s.labelIndex},
		OnChange:    func(before, after *unstructured.Unstructured) { w.notify(s, before, after) },
		OnState: func(_ context.Context, err error) {
			if err != nil {
				c.err.Store(new(w.listError(s.kind, err)))
				stop()
			}
			wasCurrent := async.IsClosed(c.settled)
			if !wasCurrent {
				close(c.settled)
			}
			if wasCurrent || time.Since(c.started) >= syncWait { // otherwise the subscribers are still in wait
				w.notify(s, nil, nil)
			}
		},
	})

	w.running.Go(func() { c.objects.Run(ctx) })
	return c
}

// wait returns nil once the cache is complete and receiving updates. If it gives up, the subscribers are woken later.
func (c *scopeCache) wait(ctx context.Context, kind string) error {
	select {
	case <-c.settled:
	case <-ctx.Done():
	case <-time.After(time.Until(c.started.Add(syncWait))):
	}
	if !async.IsClosed(c.settled) {
		return loadingError{waitingError("waiting for the " + kind + " cache to sync")}
	}
	return ptr.Deref(c.err.Load(), nil)
}
