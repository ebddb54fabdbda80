package template

import (
	"context"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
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

// informer caches one scope. It stops at the first error, so that a cache that may be stale is never read.
type informer struct {
	store            toolscache.Indexer
	stop             context.CancelFunc
	started          time.Time
	synced           <-chan struct{}
	watching, failed chan struct{}
	err              error // set before failed is closed
}

const (
	indexLabel = "label"         // key=value
	syncWait   = 2 * time.Second // after this, instances requeue instead of occupying a worker
)

func (s scope) labelIndex(o any) (entries []string, _ error) {
	for key, value := range o.(client.Object).GetLabels() {
		if key == v1alpha1.LabelOwner || (!s.owned && (s.kind == namespaceKind || strings.HasPrefix(key, v1alpha1.PrefixFields))) {
			entries = append(entries, key+"="+value)
		}
	}
	return entries, nil
}

func (s scope) restrict(o metav1.ListOptions) metav1.ListOptions {
	if s.owned {
		o.LabelSelector = v1alpha1.LabelOwner
	}
	if s.name != "" {
		o.FieldSelector = fields.OneTermEqualSelector("metadata.name", s.name).String()
	}
	if o.ResourceVersion == "0" { // would allow an arbitrarily stale list
		o.ResourceVersion = ""
	}
	return o
}

func (w *watches) start(s scope, resource dynamic.ResourceInterface) *informer {
	ctx, stop := context.WithCancel(w.base)
	i := &informer{stop: stop, started: time.Now(), watching: make(chan struct{}), failed: make(chan struct{})}
	watching := sync.OnceFunc(func() { close(i.watching) })
	shared := toolscache.NewSharedIndexInformer(&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return resource.List(ctx, s.restrict(o))
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			events, err := resource.Watch(ctx, s.restrict(o))
			if err == nil {
				watching()
			}
			return events, err
		},
	}, &unstructured.Unstructured{}, 0, toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc, indexLabel: s.labelIndex})
	i.store, i.synced = shared.GetIndexer(), shared.HasSyncedChecker().Done()

	transform := cache.TransformStripManagedFields()
	if s.owned {
		transform = apply.Compact("/") // no name has this prefix, so every Secret is reduced to digests
	}
	// These calls fail only on an informer that has been started.
	_ = shared.SetTransform(transform)
	_ = shared.SetWatchErrorHandler(func(_ *toolscache.Reflector, err error) {
		if ctx.Err() != nil || apierrors.IsResourceExpired(err) {
			return
		}
		i.err = w.listError(s.kind, err)
		close(i.failed)
		stop()
		if isClosed(i.watching) {
			w.notify(s, nil, nil)
		}
	})
	_, _ = shared.AddEventHandler(toolscache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(o any, initial bool) {
			if !initial {
				w.notify(s, nil, eventObject(o))
			}
		},
		UpdateFunc: func(before, after any) { w.notify(s, eventObject(before), eventObject(after)) },
		DeleteFunc: func(o any) { w.notify(s, eventObject(o), nil) },
	})
	w.running.Go(func() { shared.RunWithContext(ctx) })
	return i
}

func eventObject(o any) *unstructured.Unstructured {
	if tombstone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
		o = tombstone.Obj
	}
	u, _ := o.(*unstructured.Unstructured)
	return u
}

// wait returns nil once the cache is complete and receiving updates.
func (i *informer) wait(ctx context.Context, kind string) error {
	ctx, cancel := context.WithDeadline(ctx, i.started.Add(syncWait))
	defer cancel()
	for _, step := range []<-chan struct{}{i.synced, i.watching} {
		select {
		case <-step:
		case <-i.failed:
		case <-ctx.Done():
		}
		if isClosed(i.failed) {
			return i.err
		}
		if !isClosed(step) {
			return waitingError("waiting for the " + kind + " cache to sync")
		}
	}
	return nil
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
