package template

import (
	"context"
	"errors"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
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
	keepData, err := p.deletedAsOrphan(ctx)
	if err != nil {
		return err
	}
	p.cluster.Isolate = false // a missing permission or an unavailable webhook is not a refusal
	// Fields are released first, because they may refer to the other objects. The error is checked last, so that it delays
	// nothing else.
	releaseErr := p.releaseAll(ctx, scopes)
	for {
		if err := p.observeForRemoval(ctx, scopes, p.listLive); err != nil {
			return err
		}
		if len(p.observed.Owned) == 0 {
			if releaseErr != nil {
				return releaseErr
			}
			return p.finalize(ctx, keepData)
		}
		removal, err := p.classify(ctx)
		if err != nil {
			return err
		}
		if p.others.anyUnsettled && len(template.DataIn(p.observed.Owned)) > 0 {
			p.deleteGrants(ctx)
			return waitingError("waiting for other instances, which may render the same data, to be reconciled")
		}
		// A teardown does not wait for successors. It orphans their objects, but never a grant.
		handed := slices.DeleteFunc(p.grants(removal.Orphans), func(o manifest.Object) bool { return !p.awaitsTakeover(o) })
		removal.Orphans = without(removal.Orphans, handed)
		removal.Deletes = append(removal.Deletes, handed...)
		if keepData {
			removal = removal.Orphaning(mayHoldData)
		}
		if len(removal.Orphans) > 0 {
			if err := p.orphan(ctx, removal.Orphans); err != nil {
				return err
			}
			continue
		}
		current := 0
		for _, o := range p.observed.Owned {
			current = max(current, template.Stage(o.ID()))
		}
		objects := slices.DeleteFunc(removal.Deletes, func(o manifest.Object) bool { return template.Stage(o.ID()) < current })
		if len(objects) == 0 {
			return waitingError("waiting for the finalizers of " + summarize(p.observed.Terminating))
		}
		if p.others.unrendered != "" {
			objects = slices.DeleteFunc(objects, manifest.Object.IsData)
			if len(objects) == 0 {
				return waitingError("keeping its data" + untilRendered(p.others.unrendered))
			}
		}
		if _, err := p.delete(ctx, objects); err != nil {
			return err
		}
	}
}

// observeForRemoval fails if a kind cannot be listed, because other deletions could cascade to unseen data. It still
// deletes the grants.
func (p *pass) observeForRemoval(ctx context.Context, scopes inventory, list lister) error {
	err := p.observe(ctx, scopes, list)
	if err != nil && p.observeListable(ctx, scopes, list) == nil {
		p.deleteGrants(ctx)
	}
	return err
}

// deleteGrants is for a removal that cannot continue. The pass reports why, and is retried.
func (p *pass) deleteGrants(ctx context.Context) {
	if p.loadFamily(ctx) == nil {
		_, _ = p.delete(ctx, p.grants(p.obsolete()))
	}
}

func (p *pass) finalize(ctx context.Context, orphaned bool) error {
	if orphaned { // otherwise the marker is garbage collected
		if err := p.deleteCascadeMarker(ctx); err != nil {
			return err
		}
	} else if err := p.keys.deleteAll(ctx); err != nil {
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
	var tmpl v1alpha1.Template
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
