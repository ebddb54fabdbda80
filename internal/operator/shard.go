package operator

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/fields"
	authorization "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/lenient"
)

// Shard runs a controller in one namespace, or cluster-wide. Each shard has its own cache, permissions and Lease, so
// namespaces fail independently and can be led by different replicas.
type Shard struct {
	Namespace string // empty if cluster-wide
	Manager   ctrl.Manager
	Cache     *Cache
	Live      client.WithWatch // uncached; unlike the manager's API reader, it can read malformed addons
	RBAC      *RBAC

	options  Options
	reviewer accessReviewer
	version  serverVersion
	recorder *eventRecorder
	election *election // nil if leader election is disabled
}

func newShard(o Options, c Controller, namespace string) (*Shard, error) {
	leaseNamespace := cmp.Or(namespace, o.LeaderElectionNamespace)
	log := o.Log
	if len(o.Namespaces) > 1 {
		log = log.With("shard", namespace)
		o.SkipNameValidation = true
	}

	rbac := newRBAC(namespace, leaseNamespace, RequiredPermissions(c, o.LeaderElection), log, o.Now)
	rbac.undeclaredOptional = o.UndeclaredPermissionsOptional
	s := &Shard{Namespace: namespace, RBAC: rbac, options: o}

	cluster := rest.CopyConfig(o.Config)
	cluster.WarningHandler = rest.NoWarnings{} // warnings can quote rendered secrets
	cluster.QPS = -1                           // rely on API Priority and Fairness; client throttling would delay plans
	authz, err := authorization.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	s.reviewer, s.version.client = authz.SelfSubjectAccessReviews(), authz.RESTClient()
	cluster.Wrap(rbac.wrap)

	eventConfig := rest.CopyConfig(cluster)
	var lock resourcelock.Interface
	if o.LeaderElection {
		if s.election, err = newElection(cluster, leaseNamespace, c.Name(), o.LeaseLabels); err != nil {
			return nil, err
		}
		lock = s.election.lock
		cluster.Wrap(writeOnlyIf(s.election.lock.Held))
		// Pending events are flushed after the Lease is released. If it was lost instead, they may be long out of date.
		eventConfig.Wrap(writeOnlyIf(s.election.lock.HeldOrReleased))
	}

	if s.recorder, err = newEventRecorder(eventConfig, c.Name(), o.Log); err != nil {
		return nil, err
	}

	cluster.Wrap(drainWrites(drainTimeout))

	s.Manager, err = ctrl.NewManager(cluster, ctrl.Options{
		Scheme:                        Scheme(),
		Logger:                        logr.FromSlogHandler(shutdownFilter{log.Handler()}),
		NewClient:                     func(c *rest.Config, o client.Options) (client.Client, error) { return lenient.NewClient(c, o) },
		NewCache:                      s.newCache,
		Cache:                         c.CacheOptions(),
		Client:                        client.Options{Cache: &client.CacheOptions{Unstructured: true}},
		LeaderElection:                o.LeaderElection,
		LeaderElectionID:              c.Name(),
		LeaderElectionNamespace:       leaseNamespace,
		LeaderElectionReleaseOnCancel: true, // Run's caller exits when Run returns
		LeaseDuration:                 new(leaseDuration),
		RenewDeadline:                 new(renewDeadline),
		RetryPeriod:                   new(renewPeriod),
		Metrics:                       server.Options{BindAddress: o.MetricsAddr},
		HealthProbeBindAddress:        "0", // see serveProbes
		Controller:                    config.Controller{SkipNameValidation: &o.SkipNameValidation},

		LeaderElectionResourceLockInterface: lock,
	})

	return s, err
}

func (s *Shard) newCache(cluster *rest.Config, o cache.Options) (cache.Cache, error) {
	if s.Namespace != "" {
		// controller-runtime turns this selector into namespace-scoped requests.
		o.DefaultFieldSelector = fields.OneTermEqualSelector("metadata.namespace", s.Namespace)
	}
	live, err := lenient.NewClient(cluster, client.Options{Scheme: o.Scheme, Mapper: o.Mapper, HTTPClient: o.HTTPClient})
	if err != nil {
		return nil, err
	}
	s.Live, o.NewInformer = live, lenient.NewInformer(live, s.Namespace)
	c, err := cache.New(cluster, o)
	s.Cache = &Cache{Cache: c, rbac: s.RBAC}
	return s.Cache, err
}

// Events returns a recorder that, unlike the manager's, is flushed on shutdown.
func (s *Shard) Events() events.EventRecorder { return s.recorder }

// IsLeader reports whether this replica has been elected.
func (s *Shard) IsLeader() bool { return async.IsClosed(s.Manager.Elected()) }

func (s *Shard) run(ctx context.Context, c Controller) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	wait, err := c.Setup(ctx, s)
	if err != nil {
		return err
	}
	defer s.recorder.stop()
	if s.election != nil {
		defer s.election.recordEvents()()
	}
	var reviews sync.WaitGroup
	reviews.Go(func() { s.RBAC.run(ctx, s.reviewer) })
	defer func() {
		stop()
		reviews.Wait()
		wait()
	}()
	return s.Manager.Start(ctx)
}

// problems lists the reasons why the shard is not ready. A healthy standby replica is ready.
func (s *Shard) problems() []string {
	problems := s.RBAC.Problems()
	if !s.Cache.synced() {
		problems = append(problems, "caches have not synced yet")
	}
	if len(s.options.Namespaces) > 1 {
		for i := range problems {
			problems[i] = fmt.Sprintf("namespace %s: %s", s.Namespace, problems[i])
		}
	}
	return problems
}
