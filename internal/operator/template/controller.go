package template

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/url"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

// Name is the name of the controller's Lease, Service and webhook configuration.
const Name = template.FieldManager

// Options configures the template controller and its runtime.
type Options struct {
	operator.Options

	// Namespace is the controller's own. It holds the Lease and the webhook's Service and Secret.
	Namespace string
	// TemplateNamespaces are the only namespaces whose Templates and instances are trusted. The default is Namespace.
	TemplateNamespaces []string

	Renderer  template.Renderer
	Telemetry *telemetry.Templates

	// Webhook accepts admission requests. If it is nil, strict instances fail.
	Webhook net.Listener
	// WebhookURL is the address at which the API server reaches Webhook. The default is the controller's Service.
	WebhookURL *url.URL

	// GracePeriod delays the pruning of data. Zero prunes it at once.
	GracePeriod time.Duration
	// BrakeWindow is how long a deletion counts toward the mass-deletion brake. Zero counts each reconcile alone.
	BrakeWindow time.Duration

	Workers       int           // concurrent reconciles; default 8
	MaxRetryDelay time.Duration // default 20s
}

// Run runs the template controller until ctx is canceled.
func Run(ctx context.Context, o Options) error {
	// One shard serves all template namespaces, so that they share their watches.
	o.Namespaces = nil
	o.LeaderElectionNamespace = o.Namespace
	o.UndeclaredPermissionsOptional = true // one extension's missing permission must not make the webhook unready
	o.SetDefaults()
	o.Workers = cmp.Or(o.Workers, 8)
	o.MaxRetryDelay = cmp.Or(o.MaxRetryDelay, operator.RBACRetry)
	if len(o.TemplateNamespaces) == 0 {
		o.TemplateNamespaces = []string{o.Namespace}
	}
	o.LeaseLabels = template.LeaseLabels(o.TemplateNamespaces)
	return operator.Run(ctx, o.Options, templateController{o})
}

// templateController implements operator.Controller.
type templateController struct{ Options }

func (templateController) Name() string { return Name }

func (c templateController) CacheOptions() cache.Options {
	o := cache.Options{DefaultNamespaces: map[string]cache.Config{}, DefaultTransform: stripManagedFields}
	for _, namespace := range c.TemplateNamespaces {
		o.DefaultNamespaces[namespace] = cache.Config{}
	}
	return o
}

// stripManagedFields keeps only the entries that identify an instance's manager.
func stripManagedFields(cached any) (any, error) {
	o, ok := cached.(metav1.Object)
	if !ok {
		return cached, nil
	}

	// The transform can run again on an object that is already shared. Its entries then have no apiVersion.
	if entries := o.GetManagedFields(); len(entries) > 0 && entries[0].APIVersion != "" {
		o.SetManagedFields(v1alpha1.ManagerEntries(o))
	}
	return cached, nil
}

// indexTemplate indexes instances by the namespace/name of their Template.
const indexTemplate = "spec.templateRef"

func templateKey(instance client.Object) client.ObjectKey {
	return instance.(*templatesv1.TemplateInstance).TemplateKey()
}

func (c templateController) Setup(ctx context.Context, s *operator.Shard) (wait func(), err error) {
	mgr := s.Manager
	err = errors.Join(
		templatesv1.AddToScheme(mgr.GetScheme()),
		s.Cache.Require(ctx, &templatesv1.Template{}, &templatesv1.TemplateInstance{}),
		s.Cache.IndexField(ctx, &templatesv1.TemplateInstance{}, indexTemplate, func(o client.Object) []string { return []string{templateKey(o).String()} }),
	)
	if err != nil {
		return nil, err
	}

	r := &reconciler{Options: c.Options, shard: s, client: mgr.GetClient(), live: mgr.GetAPIReader()}
	r.results = newResults(r.wake)
	r.instances = instanceCache{client: r.client, results: r.results}
	if r.watches, err = newWatches(ctx, mgr); err != nil {
		return nil, err
	}

	documents, err := discovery.NewDiscoveryClientForConfig(mgr.GetConfig())
	if err != nil {
		return nil, err
	}
	r.schemas = template.NewSchemas(documents.OpenAPIV3())
	r.charts = newSharedCharts(ctx, c.Renderer.Charts)
	r.Renderer.Charts = r.charts

	if c.Webhook != nil {
		if r.webhook, err = newWebhookServer(r); err != nil {
			return nil, err
		}
	}

	c.Telemetry.Watch(r.phases, r.watches.count)
	return func() {
		r.watches.running.Wait()
		r.charts.Wait()
	}, r.register(mgr)
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func (r *reconciler) register(mgr ctrl.Manager) error {
	specChanged := predicate.GenerationChangedPredicate{}
	instanceChanged := predicate.Or[client.Object](specChanged, predicate.LabelChangedPredicate{}, predicate.Funcs{UpdateFunc: needsReconcile})
	noteChange := predicate.NewPredicateFuncs(func(client.Object) bool { // it sees only what the predicate before it accepts
		r.results.noteResourceChange()
		return true
	})
	instances := ctrl.NewControllerManagedBy(mgr).Named("template-instance").
		WithOptions(controller.Options{MaxConcurrentReconciles: r.Workers}).
		For(&templatesv1.TemplateInstance{}, builder.WithPredicates(instanceChanged, noteChange)).
		Watches(&templatesv1.Template{}, handler.EnqueueRequestsFromMapFunc(r.instancesOf), builder.WithPredicates(specChanged, noteChange)).
		WatchesRawSource(source.Func(func(_ context.Context, q queue) error {
			r.queue = q
			return nil
		}))
	templates := ctrl.NewControllerManagedBy(mgr).Named("template").For(&templatesv1.Template{}).
		Watches(&templatesv1.TemplateInstance{}, handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
			return []reconcile.Request{{NamespacedName: templateKey(o)}}
		}), builder.WithPredicates(specChanged))
	return errors.Join(instances.Complete(r), templates.Complete(reconcile.Func(r.protectTemplate)))
}

func (r *reconciler) instancesOf(ctx context.Context, tmpl client.Object) (requests []reconcile.Request) {
	items, _ := r.instances.list(ctx, client.MatchingFields{indexTemplate: client.ObjectKeyFromObject(tmpl).String()}) // fails only on shutdown
	for i := range items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&items[i])})
	}
	return requests
}

// phases counts the instances by phase, and those whose prune awaits approval. A standby replica reports none.
func (r *reconciler) phases() (counts map[string]int, held int) {
	if usable, _ := r.shard.Cache.Usable(); !usable || !r.shard.IsLeader() {
		return nil, 0
	}
	counts = map[string]int{}
	items, _ := r.instances.list(context.Background()) // a synced cache neither blocks nor fails
	for i := range items {
		counts[string(cmp.Or(items[i].Status.Phase, templatesv1.PhasePending))]++
		if items[i].Status.HeldPrune != nil {
			held++
		}
	}
	return counts, held
}
