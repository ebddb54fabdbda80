package template

import (
	"context"
	"errors"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template/prune"
)

// Garbage collection never deletes data, keys or children: zae drops the ownerReferences that a template renders on them, unless
// their policy is Delete. kubectl delete --cascade=orphan keeps them and deletes the other objects.

// errFinalized ends a pass that has no status to write, because the teardown is complete.
var errFinalized = errors.New("the instance is finalized")

// teardown removes the instance's objects stage by stage. It relies only on the recorded inventory, and lists from the
// API server, since a lagging cache could leak an object.
func (p *pass) teardown(ctx context.Context) error {
	p.result.obsolete = obsoleteData{}
	scopes, err := p.recorded()
	if err != nil {
		return err
	}
	if p.keepData, err = p.deletedAsOrphan(ctx); err != nil {
		return err
	}

	_ = p.loadTemplate(ctx)   // only for its ignoreFields, without which the teardown can proceed
	p.cluster.Isolate = false // a missing permission or an unavailable webhook is not a refusal
	// Fields are released first. The error is checked last, so that it delays nothing else.
	var releaseErr error
	p.partial.obsolete, releaseErr = p.listPartial(ctx, scopes)
	if err := p.pruneAll(ctx, prune.TornDown, nil, p.listLive); releaseErr == nil {
		releaseErr = err
	}
	p.partial.obsolete = nil

	list := p.listLive
	if p.rootIsPruned(ctx) {
		list = p.listBesidesDeletedData
	}

	for {
		if err := p.pruneAll(ctx, prune.TornDown, scopes, list); err != nil {
			return err
		}
		switch {
		case len(p.observed.Owned) == 0 && releaseErr != nil:
			return releaseErr
		case len(p.observed.Owned) == 0:
			return p.finalize(ctx)
		case slices.ContainsFunc(p.pruned.Decisions, prune.Decision.Removes):
			continue
		case p.pruned.Has(prune.Unsettled):
			return waitingError("waiting for other instances, which may render the same data, to be reconciled")
		case p.pruned.Has(prune.RelativeFailed):
			return waitingError("keeping its data" + untilRendered(p.pruned.Blocker()))
		default:
			return waitingError("waiting for the finalizers of " + summarize(p.observed.Terminating))
		}
	}
}

// pruneAll prunes the objects of an instance that renders nothing. It fails if a kind cannot be listed, but still revokes
// access.
func (p *pass) pruneAll(ctx context.Context, mode prune.Mode, scopes inventory, list lister) error {
	listErr, err := p.observeListable(ctx, scopes, list)
	if err != nil {
		return err
	}
	err = p.prune(ctx, mode)
	if listErr != nil {
		return listErr
	}
	return err
}

func (p *pass) finalize(ctx context.Context) error {
	if p.keepData { // otherwise the marker is garbage collected
		if err := p.deleteCascadeMarker(ctx); err != nil {
			return err
		}
	} else if err := p.keys.deleteAll(ctx); err != nil {
		return err
	}
	if err := p.deleteUnusedKeptRecord(ctx); err != nil {
		return err
	}
	if err := p.setFinalizer(ctx, p.instance, finalizerTeardown, false); err != nil {
		return err
	}
	return errFinalized
}

// protectTemplate keeps a finalizer on a Template for as long as an instance references it.
func (r *reconciler) protectTemplate(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if !slices.Contains(r.TemplateNamespaces, req.Namespace) {
		return ctrl.Result{}, nil
	}
	var tmpl templatesv1.Template
	if err := r.client.Get(ctx, req.NamespacedName, &tmpl); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	users, err := r.instances(ctx, client.MatchingFields{indexTemplate: req.String()}, client.Limit(1))
	if err != nil {
		return ctrl.Result{}, err
	}
	inUse := len(users) > 0
	if inUse && tmpl.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if err := r.setFinalizer(ctx, &tmpl, finalizerInUse, inUse); !isConflict(err) { // after a conflict, a watch event triggers a retry
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, nil
}

func (r *reconciler) setFinalizer(ctx context.Context, o client.Object, name string, present bool) error {
	patch := operator.OptimisticPatch(o)
	if !operator.SetFinalizer(o, name, present) {
		return nil
	}
	return patchError(r.client.Patch(ctx, o, patch), "the finalizers")
}
