package operator

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply"
)

// Cache is a manager cache that does not block startup when RBAC keeps an informer from syncing, so that reconcilers
// can report the missing permission. Reads would still block: check [Cache.Usable] first.
type Cache struct {
	cache.Cache
	rbac     *RBAC
	required atomic.Pointer[[]cache.Informer] // nil until Require is called
}

// CacheRetry is how soon to check again whether the cache has synced.
const CacheRetry = 100 * time.Millisecond

// Require declares the types that must be synced before the cache is usable and the shard ready. Call it once, from
// [Controller.Setup].
func (s *Cache) Require(ctx context.Context, objects ...client.Object) error {
	var informers []cache.Informer
	for _, o := range objects {
		informer, err := s.GetInformer(ctx, o)
		if err != nil {
			return err
		}
		informers = append(informers, informer)
	}
	s.required.Store(&informers)
	return nil
}

func (s *Cache) synced() bool {
	required := s.required.Load()
	return required != nil && !slices.ContainsFunc(*required, func(i cache.Informer) bool { return !i.HasSynced() })
}

// Usable reports whether the cache is synced and receiving updates. If RBAC prevents that, it also returns the missing
// permission.
func (s *Cache) Usable() (bool, *apply.Permission) {
	synced := s.synced()
	if permission, missing := s.rbac.missingForCache(synced); missing {
		return false, &permission
	}
	return synced, nil
}

// WaitForCacheSync waits until the cache has synced or a permission that it needs is denied.
func (s *Cache) WaitForCacheSync(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	synced := make(chan bool, 1)
	go func() { synced <- s.Cache.WaitForCacheSync(ctx) }()
	select {
	case ok := <-synced:
		return ok
	case <-s.rbac.cacheDenied:
		return true
	}
}

// GetInformer does not wait for the informer to sync. Once a permission that the cache needs is denied, the informer's
// handlers report as synced, so that the controllers start.
func (s *Cache) GetInformer(ctx context.Context, o client.Object, opts ...cache.InformerGetOption) (cache.Informer, error) {
	informer, err := s.Cache.GetInformer(ctx, o, append(opts, cache.BlockUntilSynced(false))...)
	if err != nil {
		return nil, err
	}
	return &nonBlockingInformer{informer, s.rbac}, nil
}

type nonBlockingInformer struct {
	cache.Informer
	rbac *RBAC
}

func (i *nonBlockingInformer) AddEventHandlerWithOptions(h toolscache.ResourceEventHandler, o toolscache.HandlerOptions) (toolscache.ResourceEventHandlerRegistration, error) {
	registration, err := i.Informer.AddEventHandlerWithOptions(h, o)
	if err != nil {
		return nil, err
	}
	return &nonBlockingRegistration{registration, i.rbac}, nil
}

type nonBlockingRegistration struct {
	toolscache.ResourceEventHandlerRegistration
	rbac *RBAC
}

func (r *nonBlockingRegistration) HasSynced() bool {
	return async.IsClosed(r.rbac.cacheDenied) || r.ResourceEventHandlerRegistration.HasSynced()
}
