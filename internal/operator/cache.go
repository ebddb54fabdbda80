package operator

import (
	"context"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
)

// Cache are the caches. Those that may not be filled hold up neither the start nor a worker for ever, which is
// what caches do by themselves: a reconcile looks first whether it may look.
type Cache struct {
	cache.Cache
	rbac *RBAC

	ready    atomic.Bool // the informers are known
	required []cache.Informer
	addons   cache.Informer // one of those needed
}

// CacheRetry is how soon to look whether the caches are filled.
const CacheRetry = 100 * time.Millisecond

// newCache is for a manager to make its caches with.
func newCache(access *RBAC) cache.NewCacheFunc {
	return func(config *rest.Config, o cache.Options) (cache.Cache, error) {
		c, err := cache.New(config, o)
		return &Cache{Cache: c, rbac: access}, err
	}
}

// follow makes the informers of everything that is needed to decide anything.
func (s *Cache) follow(ctx context.Context) error {
	objects := []client.Object{&v1alpha1.ZaentrumAddon{}, &v1alpha1.Zaentrum{}}
	for _, gvk := range Kinds {
		objects = append(objects, object(gvk))
	}
	for _, o := range objects {
		informer, err := s.Cache.GetInformer(ctx, o, cache.BlockUntilSynced(false))
		if err != nil {
			return err
		}
		s.required = append(s.required, informer)
	}
	s.addons = s.required[0]
	s.ready.Store(true)
	return nil
}

// synced tells whether everything that is needed is there.
func (s *Cache) synced() bool {
	if !s.ready.Load() {
		return false
	}
	for _, informer := range s.required {
		if !informer.HasSynced() {
			return false
		}
	}
	return true
}

// Usable tells whether what the caches hold is what the cluster has, but for a moment. If not, and that is for
// lack of a right, it tells which.
func (s *Cache) Usable() (bool, *apply.Right) {
	filled := s.synced()
	if right, blind := s.rbac.missingForCache(filled); blind {
		return false, &right
	}
	return filled, nil
}

// WaitForCacheSync waits for the caches, or until it turned out that some may not be filled.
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

// GetInformer answers at once. Its handlers count as told of everything once it turned out that some caches may
// not be filled: then there is something to say about each addon.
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
	select {
	case <-r.rbac.cacheDenied:
		return true
	default:
		return r.ResourceEventHandlerRegistration.HasSynced()
	}
}
