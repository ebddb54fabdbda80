package template

import (
	"context"
	"errors"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// Garbage collection never deletes data, keys or children: zae drops the ownerReferences that a template renders on them, unless
// their policy is Delete. kubectl delete --cascade=orphan keeps them and deletes the other objects.

// errFinalized ends a pass that has no status to write, because the teardown is complete.
var errFinalized = errors.New("the instance is finalized")

// teardown removes the instance's objects stage by stage. It relies only on the recorded inventory, and lists from the
// API server, since a lagging cache could leak an object. It needs the Template only for its ignoreFields, and can proceed
// without them.
func (p *pass) teardown(ctx context.Context, nothing *render) error {
	p.result.obsolete = obsoleteData{}
	scopes, err := p.observer.recorded()
	if err != nil {
		return err
	}
	keepData, err := p.store.deletedAsOrphan(ctx)
	if err != nil {
		return err
	}
	request := pruneRequest{mode: prune.TornDown, keepData: keepData}

	// Fields are released first. The error is checked last, so that it delays nothing else.
	fields, releaseErr := p.observer.listPartial(ctx, scopes)
	if _, _, err := p.pruneAll(ctx, nothing, request, nil, p.observer.listLive, fields); releaseErr == nil {
		releaseErr = err
	}

	list := p.observer.listLive
	if p.instances.teardownKeepsData(ctx, p.instance) {
		list = p.observer.listBesidesDeletedData
	}
	for {
		observed, pruned, err := p.pruneAll(ctx, nothing, request, scopes, list, nil)
		if err != nil {
			return err
		}
		switch {
		case len(observed.Owned) == 0 && releaseErr != nil:
			return releaseErr
		case len(observed.Owned) == 0:
			return p.finalize(ctx, request, pruned.family)
		case slices.ContainsFunc(pruned.Decisions, prune.Decision.Removes):
			continue
		case pruned.Has(prune.Unsettled):
			return waitingError("waiting for other instances, which may render the same data, to be reconciled")
		case pruned.Has(prune.RelativeFailed):
			return waitingError("keeping its data" + untilRendered(pruned.Blocker()))
		default:
			return waitingError("waiting for the finalizers of " + summarize(observed.Terminating))
		}
	}
}

// pruneAll observes and prunes the objects of an instance that renders nothing, and releases its fields in partial. It fails
// if a kind cannot be listed, but still revokes access.
func (p *pass) pruneAll(ctx context.Context, nothing *render, request pruneRequest, scopes inventory, list lister, partial manifest.Set) (observation, pruning, error) {
	observed, listErr, err := p.observer.observeListable(ctx, nothing, scopes, list)
	if err != nil {
		return observation{}, pruning{}, err
	}
	observed.partial = partialObjects{obsolete: partial}

	pruned, err := p.pruner.prune(ctx, nothing, observed, request)
	if listErr != nil {
		return observed, pruned, listErr
	}
	return observed, pruned, err
}

func (p *pass) finalize(ctx context.Context, request pruneRequest, family template.Family) error {
	if request.keepData { // otherwise the marker is garbage collected
		if err := p.store.deleteCascadeMarker(ctx); err != nil {
			return err
		}
	} else if err := p.keys.deleteAll(ctx, family); err != nil {
		return err
	}
	if err := p.pruner.kept.deleteUnused(ctx, family); err != nil {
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
	users, err := r.instances.list(ctx, client.MatchingFields{indexTemplate: req.String()}, client.Limit(1))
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
