package template

import (
	"context"
	"sync"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
)

type reconciler struct {
	Options
	shard   *operator.Shard
	client  client.Client
	live    client.Reader
	queue   queue
	watches *watches
	charts  *sharedCharts
	schemas *template.Schemas
	webhook *webhookServer // nil if disabled
	states  sync.Map       // client.ObjectKey to *instanceState
}

// pass is one reconcile of one instance. Its steps fill in the fields from top to bottom.
type pass struct {
	*reconciler
	state      *instanceState
	cluster    *apply.Cluster
	owner      apply.Owner
	root       func() string                    // see ownership
	instance   *v1alpha1.TemplateInstance       // as stored
	status     *v1alpha1.TemplateInstanceStatus // to be stored
	checkpoint template.Checkpoint              // to be stored

	template   v1alpha1.Template
	ignored    ignore.Fields
	parameters *template.Parameters
	desired    manifest.Set  // the objects to own as a whole, except those in a scope that cannot be listed
	ids        []manifest.ID // of all objects to own as a whole
	partial    partialObjects
	observed   *apply.Observation
	failures   map[manifest.ID]failure
	family     template.Family
	unwatched  bool   // a kind was not served, so no event will report its objects
	unsettled  bool   // an instance that has not been reconciled yet may render the obsolete data
	unrendered string // the key of an instance of the family that may too, but cannot render

	deletedNamespaces map[string]bool // see inDeletedNamespace
}

// Reconcile brings one instance's objects to their desired state, or removes them, and writes its status.
func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if usable, _ := r.shard.Cache.Usable(); !usable {
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	instance := &v1alpha1.TemplateInstance{}
	if err := r.client.Get(ctx, req.NamespacedName, instance); err != nil {
		r.forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	state := r.stateOf(instance)
	if state.lastWrite.AheadOf(instance) {
		return ctrl.Result{RequeueAfter: operator.CacheRetry}, nil
	}
	defer state.subscriber.commit()
	p := &pass{
		reconciler: r, state: state, cluster: state.cluster, instance: instance, status: instance.Status.DeepCopy(),
		owner: ownerOf(instance), checkpoint: template.CheckpointOf(instance),
		failures: map[manifest.ID]failure{},
	}
	p.cluster.Isolate = instance.Spec.IsolateFailures
	p.cluster.ShowMessages = !template.ReadsSecrets(instance)
	key := instance.Key()
	parent := instance.Parent() // the cluster outlives the pass
	p.root = func() string { return r.lineage(ctx, key, parent)[0] }
	p.cluster.Ownership = ownership{root: p.root}
	p.restoreStatus()
	step := p.sync
	if instance.DeletionTimestamp != nil {
		step = p.teardown
	}
	err := step(ctx)
	delay := p.report(ctx, err)
	state.brake = p.status.Brake
	state.publish(instance.Generation, p.ids, err)
	return ctrl.Result{RequeueAfter: delay}, nil
}

func (p *pass) sync(ctx context.Context) error {
	scopes, err := p.recorded()
	if err != nil {
		return err
	}
	if len(scopes) > 0 { // the status and the checkpoint restore each other, even if the instance fails or is suspended
		if err := p.storeInventory(ctx, scopes); err != nil {
			return err
		}
	}
	if err := p.loadTemplate(ctx); err != nil {
		return because("InvalidTemplate", err)
	}
	if p.template.Spec.Sync == v1alpha1.SyncOnce && p.status.Applied {
		if err := p.rememberApplied(ctx, scopes); err != nil {
			return err
		}
		p.state.rendered = rendering{} // it may be from another sync mode
		p.setRandom()
		p.setReady(nil)
		return p.refreshOutputs(ctx, scopes)
	}
	if err := p.resolve(ctx); err != nil {
		return err
	}
	if err := p.render(ctx); err != nil {
		return because("RenderFailed", err)
	}
	if scopes, err = p.observeRendered(ctx, scopes); err != nil {
		return err
	}
	redrawn, err := p.useLiveKeys(ctx)
	if err != nil {
		return err
	}
	if redrawn {
		return nil
	}
	if p.instance.Spec.Suspend {
		return p.plan(ctx, scopes)
	}
	if delay := p.state.drift.remaining(p.Now()); delay > 0 {
		p.requeue(delay)
		return nil
	}
	return p.converge(ctx, scopes)
}

func (p *pass) requeue(after time.Duration) {
	p.queue.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p.instance)}, after)
}
