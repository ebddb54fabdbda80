// Package informer caches a resource that may be forbidden or not served. Unlike a manager's cache, it never blocks
// startup. It retries with backoff, so a CRD or permission that is added later needs no restart.
package informer

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// Options configures an Informer that caches objects of type T. All fields are optional.
type Options[T any] struct {
	Name      string // of the resource, for the log
	Indexers  cache.Indexers
	Transform cache.TransformFunc // must return a T

	OnChange    Handler[T]
	SkipInitial bool // OnChange is not called for the objects of the first list

	// OnState is called with nil when the cache becomes current, at first and after a failure, and with the error of
	// each failed attempt. Calls do not overlap, and the next attempt waits until OnState returns.
	OnState func(context.Context, error)
	// Quiet leaves all logging to OnState. Otherwise errors are logged, except for a missing permission or CRD.
	Quiet bool
}

// Informer is a shared informer with typed reads. The objects that it returns must not be modified.
type Informer[T any] struct {
	cache.SharedIndexInformer
	source  cache.ListerWatcherWithContext
	options Options[T]

	watching atomic.Bool // the last request opened a watch
	streamed atomic.Bool // the current attempt has requested a streaming list

	mu        sync.Mutex // held while OnState runs
	announced bool       // OnState was last called with nil
}

// New returns an Informer, which sends no request until it is started.
func New[T any](source cache.ListerWatcherWithContext, o Options[T]) *Informer[T] {
	if o.OnState == nil {
		o.OnState = func(context.Context, error) {}
	}
	i := &Informer[T]{source: source, options: o}
	i.SharedIndexInformer = cache.NewSharedIndexInformerWithOptions(&cache.ListWatch{ListWithContextFunc: i.list, WatchFuncWithContext: i.watch},
		nil, cache.SharedIndexInformerOptions{ObjectDescription: o.Name, Indexers: o.Indexers})
	// These calls fail only on an informer that has been started.
	_ = i.SetTransform(o.Transform)
	_ = i.SetWatchErrorHandlerWithContext(i.fail)
	if o.OnChange != nil {
		var handler cache.ResourceEventHandler = o.OnChange
		if o.SkipInitial {
			handler = skipInitial{handler}
		}
		_, _ = i.AddEventHandler(handler)
	}
	return i
}

// Run runs the informer until ctx is canceled.
func (i *Informer[T]) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { i.RunWithContext(ctx) })
	if i.WaitForSync(ctx) {
		i.announce(ctx)
	}
}

// Start is Run as a manager.Runnable.
func (i *Informer[T]) Start(ctx context.Context) error {
	i.Run(ctx)
	return nil
}

// WaitForSync reports whether the first list was cached before ctx was done.
func (i *Informer[T]) WaitForSync(ctx context.Context) bool {
	return cache.WaitFor(ctx, "", i.HasSyncedChecker())
}

// Current reports whether the cache is complete and receiving updates.
func (i *Informer[T]) Current() bool { return i.HasSynced() && i.watching.Load() }

// Get returns a cached object, or the zero T if there is none.
func (i *Informer[T]) Get(namespace, name string) T {
	item, _, _ := i.GetStore().GetByKey(cache.NewObjectName(namespace, name).String()) // cannot fail
	return as[T](item)
}

// List returns all cached objects, unordered.
func (i *Informer[T]) List() []T { return all[T](i.GetStore().List()) }

// ByIndex returns the cached objects that have a value in one of Options.Indexers.
func (i *Informer[T]) ByIndex(index, value string) []T {
	items, _ := i.GetIndexer().ByIndex(index, value) // fails only for an unknown index
	return all[T](items)
}

func all[T any](items []any) []T {
	objects := make([]T, len(items))
	for n, item := range items {
		objects[n] = as[T](item)
	}
	return objects
}

func (i *Informer[T]) list(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	i.watching.Store(false)
	i.streamed.Store(false)
	return i.source.ListWithContext(ctx, o)
}

// streamTimeout is how long the first streaming list may take.
const streamTimeout = 30 * time.Second

// errNoStream makes client-go use an ordinary list instead of a streaming one.
var errNoStream = errors.New("streaming list unavailable")

// watch limits the first sync to one streaming list, of limited duration. Only the API server's watch cache serves such
// a list, and while that cache lags behind etcd, client-go would wait and retry forever without reporting an error.
func (i *Informer[T]) watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	request := ctx
	if o.SendInitialEvents != nil && !i.HasSynced() {
		if i.streamed.Swap(true) {
			return nil, errNoStream
		}
		stream, cancel := context.WithCancel(ctx)
		time.AfterFunc(streamTimeout, func() {
			if !i.HasSynced() {
				cancel()
			}
		})
		request = stream
	}
	events, err := i.source.WatchWithContext(request, o)
	i.watching.Store(err == nil)
	i.announce(ctx)
	return events, err
}

// announce follows both the sync and each watch request, so that the later of the two reports the state.
func (i *Informer[T]) announce(ctx context.Context) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if !i.announced && i.Current() && ctx.Err() == nil {
		i.announced = true
		i.options.OnState(ctx, nil)
	}
}

func (i *Informer[T]) fail(ctx context.Context, r *cache.Reflector, err error) {
	if ctx.Err() != nil || apierrors.IsResourceExpired(err) || apierrors.IsGone(err) { // watches expire routinely
		return
	}
	unavailable := apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
	if !unavailable && !i.options.Quiet {
		cache.DefaultWatchErrorHandler(ctx, r, err)
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.announced = false
	i.options.OnState(ctx, err)
}
