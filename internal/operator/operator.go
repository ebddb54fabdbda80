// Package operator is the runtime shared by zae's controllers. It provides a manager per watched namespace, leader
// election with write fencing, RBAC checks, an event recorder and health probes. A [Controller] plugs into it.
package operator

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"zaentrum.io/zae/api/v1alpha1"
)

// Controller is a set of reconcilers that run under one Lease and one ServiceAccount.
type Controller interface {
	// Name is the name of the Lease and the source of events.
	Name() string
	// Permissions lists what the reconcilers need. The runtime adds its own; see [RequiredPermissions].
	Permissions() []Permission
	// CacheOptions configures the informers. The runtime restricts them to the shard's namespace.
	CacheOptions() cache.Options
	// Setup registers the reconcilers with a shard before it starts. On shutdown, the runtime cancels ctx and calls the
	// returned function, which must block until any background work has finished.
	Setup(ctx context.Context, s *Shard) (wait func(), err error)
}

// Options configures the runtime.
type Options struct {
	Config *rest.Config
	// Namespaces are the namespaces to watch, each as its own shard. Empty means one cluster-wide shard.
	Namespaces []string

	LeaderElection bool
	// LeaderElectionNamespace holds the Lease of a cluster-wide shard. Other shards use their own namespace.
	LeaderElectionNamespace string
	// LeaseLabels are set on the Lease by the leader.
	LeaseLabels map[string]string

	// Image is zae's own, if known. With it, the addons' Jobs wait until their NetworkPolicies admit them.
	Image string

	MetricsAddr string // "0" disables metrics
	ProbeAddr   string // "0" disables probes

	// UndeclaredPermissionsOptional keeps the operator ready when it is denied a permission that the controller did not
	// declare. It suits controllers whose needs depend on the resources that they reconcile.
	UndeclaredPermissionsOptional bool

	// SkipNameValidation allows several operators in one process. They share controller-runtime's metrics.
	SkipNameValidation bool

	Log *slog.Logger
	Now func() time.Time
}

// SetDefaults fills in the unset options.
func (o *Options) SetDefaults() {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if len(o.Namespaces) == 0 {
		o.Namespaces = []string{metav1.NamespaceAll}
	}
}

// Scheme returns a scheme with the built-in types and zae's own.
func Scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	return s
}

// Run runs c until ctx is canceled. It returns an error if it cannot start or loses leadership.
func Run(ctx context.Context, o Options, c Controller) error {
	o.SetDefaults()
	var shards []*Shard
	for _, namespace := range o.Namespaces {
		s, err := newShard(o, c, namespace)
		if err != nil {
			return fmt.Errorf("operator: %w", err)
		}
		shards = append(shards, s)
		o.MetricsAddr = "0" // the first shard serves the metrics of the whole process
	}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return serveProbes(ctx, o.ProbeAddr, shards) })
	for _, s := range shards {
		group.Go(func() error { return s.run(ctx, c) })
	}
	if err := group.Wait(); err != nil {
		return fmt.Errorf("operator: %w", err)
	}
	return nil
}
