// Package preview computes the plans and diffs of ZaentrumAddonPreview resources and deletes expired previews.
package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// planTimeout keeps slow previews from blocking the others.
	planTimeout = 30 * time.Second
	// workers is the number of addons that are previewed at once. It is low because they share the render workers with
	// the addons' reconciles.
	workers = 2
)

// Planner computes the status of a preview. Its client reads from the cache and turns every write into a dry run. If it
// returns an *engine.Waiting error, the preview is retried. That error's reason is written to the status, so it must
// already be redacted.
type Planner func(ctx context.Context, c client.Client, p *v1alpha1.ZaentrumAddonPreview) (v1alpha1.PreviewStatus, error)

type reconciler struct {
	shard    *operator.Shard
	live     client.Client
	previews *informer.Informer[*v1alpha1.ZaentrumAddonPreview]
	plan     Planner
	now      func() time.Time
	log      *slog.Logger
	// planning has the keys of the addons that occupy a worker.
	planning sync.Map
}

// Setup registers the controller. It has its own queue, so previews occupy no addon worker.
func Setup(s *operator.Shard, o operator.Options, plan Planner) error {
	mgr := s.Manager
	// Unlike the manager's cache, this does not block startup if the CRD or a permission is missing.
	previews := informer.New(lenient.ListWatch(s.Live, s.Namespace, &v1alpha1.ZaentrumAddonPreviewList{}), informer.Options[*v1alpha1.ZaentrumAddonPreview]{
		Name:     "zaentrumaddonpreviews",
		Indexers: toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc},
	})
	r := &reconciler{shard: s, live: s.Live, previews: previews, plan: plan, now: o.Now, log: o.Log}
	return errors.Join(
		mgr.Add(previews),
		ctrl.NewControllerManagedBy(mgr).Named("previews").WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
			WatchesRawSource(&source.Informer{Informer: previews, Handler: &handler.EnqueueRequestForObject{}}).Complete(r),
	)
}

// Reconcile computes a preview's status once, and deletes the preview when it expires.
func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	p := r.previews.Get(req.Namespace, req.Name).DeepCopy()
	if p == nil {
		return ctrl.Result{}, nil
	}
	remaining := p.Expiry().Sub(r.now())
	if remaining <= 0 {
		err := r.deleteSecret(ctx, p)
		return ctrl.Result{}, errors.Join(err, client.IgnoreNotFound(r.live.Delete(ctx, p, client.Preconditions{UID: &p.UID})))
	}
	if p.Complete() {
		return ctrl.Result{RequeueAfter: remaining}, nil
	}
	after, err := r.advance(ctx, p, remaining)
	if apierrors.IsConflict(err) || fault.CodeOf(err) == fault.Conflict {
		return ctrl.Result{RequeueAfter: operator.CacheRetry}, nil
	}
	if err != nil && ctx.Err() == nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: after}, nil
}

// advance stores a preview's plan, or what the plan is waiting for. It returns when to reconcile the preview again.
func (r *reconciler) advance(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview, remaining time.Duration) (time.Duration, error) {
	status, err := r.answer(ctx, p)
	if wait, ok := errors.AsType[*engine.Waiting](err); ok {
		after := min(remaining, wait.After)
		if wait.Reason == p.Status.Message {
			return after, nil
		}
		return after, r.patchStatus(ctx, p, v1alpha1.PreviewStatus{Message: wait.Reason})
	}
	if err != nil {
		return 0, err
	}
	if err := r.patchStatus(ctx, p, status); err != nil {
		return 0, err
	}
	return remaining, r.deleteSecret(ctx, p)
}

func (r *reconciler) answer(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview) (status v1alpha1.PreviewStatus, err error) {
	defer func() {
		if v := recover(); v != nil { // the value may contain a secret
			r.log.Error("preview panicked", telemetry.KeyNamespace, p.Namespace, telemetry.KeyAddon, p.Spec.Addon, "stack", string(debug.Stack()))
			status, err = failed("internal error; see the operator's log"), nil
		}
	}()

	switch usable, missing := r.shard.Cache.Usable(); {
	case missing != nil:
		return failed(r.shard.RBAC.Explain(*missing)), nil
	case !usable:
		return status, &engine.Waiting{After: operator.CacheRetry}
	case r.countOlder(p) >= v1alpha1.MaxPreviews:
		return failed(fmt.Sprintf("the namespace already has %d previews; retry later", v1alpha1.MaxPreviews)), nil
	}

	// A client repeats a slow preview, which would otherwise occupy every worker.
	addon := client.ObjectKey{Namespace: p.Namespace, Name: p.Spec.Addon}
	if _, busy := r.planning.LoadOrStore(addon, true); busy {
		return status, &engine.Waiting{Reason: "waiting for another preview of this addon", After: operator.CacheRetry}
	}
	defer r.planning.Delete(addon)

	ctx, cancel := context.WithTimeout(ctx, planTimeout)
	defer cancel()

	c, err := r.clientFor(ctx, p)
	if errors.Is(err, errForeignSecret) {
		return failed(err.Error()), nil
	} else if err != nil {
		return status, err
	}

	c, unbound := withPlaceholderBindings(ctx, c, p)
	if status, err = r.plan(ctx, c, p); errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return failed(fmt.Sprintf("planning timed out after %s", planTimeout)), nil
	}
	warnOfPlaceholders(&status, unbound)
	return status, cmp.Or(ctx.Err(), err)
}

func failed(message string) v1alpha1.PreviewStatus {
	return v1alpha1.PreviewStatus{Phase: v1alpha1.PhasePlanFailed, Message: message}
}

// countOlder counts the unexpired previews that precede p in its namespace.
func (r *reconciler) countOlder(p *v1alpha1.ZaentrumAddonPreview) (n int) {
	for _, other := range r.previews.ByIndex(toolscache.NamespaceIndex, p.Namespace) {
		if other.Expiry().After(r.now()) && cmp.Or(other.Expiry().Compare(p.Expiry().Time), cmp.Compare(other.Name, p.Name)) < 0 {
			n++
		}
	}
	return n
}

// patchStatus ignores a preview that its client has deleted.
func (r *reconciler) patchStatus(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview, status v1alpha1.PreviewStatus) error {
	patched := p.DeepCopy()
	patched.Status = status
	patched.Status.ObservedGeneration = p.Generation
	return client.IgnoreNotFound(r.live.Status().Patch(ctx, patched, operator.OptimisticPatch(p)))
}
