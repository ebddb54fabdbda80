package template

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/templates/v1alpha1"
	addonv1alpha1 "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// revoke ends the access that is no longer rendered, after a failure has prevented all or part of the apply. It never
// adds access, and notes what it cannot end.
func (p *pass) revoke(ctx context.Context, scopes inventory) error {
	if err := p.observeListable(ctx, scopes, p.listCached); err != nil {
		return err
	}
	if p.observePartial(ctx, partialBindings(scopes)) != nil { // the pass has failed with this error
		p.partial.live = nil
		p.partial.obsolete = nil
	}
	p.narrowRendered(ctx)
	p.keys.revoke(ctx)
	if !p.childrenPublished {
		_ = p.resumeChildren(ctx, p.upToDateChildren()) // otherwise they count as unwritten until the next retry
	}
	removal, err := p.classify(ctx)
	if err != nil {
		p.noteRemainingAccess(p.obsolete()...)
		return err
	}
	p.reportObsoleteData(removal)
	p.staying = nil
	if err := p.revokeHandedOver(ctx, removal); err != nil {
		return err
	}
	removal.Releases, _ = p.releasable()
	if !slices.ContainsFunc(removal.Counted(), mayGrantAccess) {
		return nil
	}
	p.status.Brake.Baseline = p.baseline(removal.Counted())
	if p.brakeHolds(ctx, removal, template.Impact{Objects: len(removal.Deletes) + p.family.Beneath(removal.Deletes)}) {
		p.noteRemainingAccess(removal.Counted()...)
		p.brakeKeepsAccess = true
		return nil
	}
	revoked := template.Removal{Deletes: p.narrowObsolete(ctx, p.withoutMoving(p.grants(removal.Deletes))), Releases: removal.Releases}
	if err := p.deleteCounted(ctx, revoked); err != nil {
		p.noteRemainingAccess(revoked.Counted()...)
		return err
	}
	return p.retireChildren(ctx, without(removal.Deletes, revoked.Deletes))
}

func partialBindings(scopes inventory) inventory {
	bindings := partialScopes(scopes)
	maps.DeleteFunc(bindings, func(s scope, _ sets.Empty) bool { return !template.IsBinding(s.id()) })
	return bindings
}

// isGrant reports whether nothing but the brake may delay the deletion of an obsolete object. If a retired instance is
// itself a grant, that holds for all of its objects without data.
func (p *pass) isGrant(o manifest.Object) bool {
	inherited := p.instance.Retired() && p.isGrantInstance()
	return p.family.IsGrant(o) || (inherited && !mayHoldData(o) && !p.family.IsHandedOver(o))
}

func (p *pass) isGrantInstance() bool {
	return p.instance.Annotations[v1alpha1.AnnotationGrant] == "true"
}

func (p *pass) grants(objects manifest.Set) manifest.Set {
	return slices.DeleteFunc(slices.Clone(objects), func(o manifest.Object) bool { return !p.isGrant(o) })
}

// revocationIsDue reports whether the instance has obsolete grants that the brake does not hold.
func (p *pass) revocationIsDue() bool {
	return !p.status.Brake.Engaged && len(p.grants(p.obsolete())) > 0
}

// narrowRendered removes subjects from the rendered bindings that could not be updated.
func (p *pass) narrowRendered(ctx context.Context) {
	owned := byUnversionedID(p.observed.Owned)
	for _, want := range p.desired {
		id := want.QualifiedID()
		live, exists := owned[id.Unversioned()]
		if !exists || !mayGrantAccess(live) || template.HoldsKeys(live) { // see keyStore.revoke
			continue
		}
		if !template.IsBinding(id) {
			if stampOf(want) != stampOf(live) {
				p.noteRemainingAccess(live)
			}
			continue
		}
		want = want.Clone()
		p.ignored.Preserve(want.Tree, live.Tree)
		switch {
		case template.Covers(want, live):
			p.narrow(ctx, live, want)
		case p.failed(id): // a mistyped role must not lock everyone out
			p.narrow(ctx, live, want)
			p.noteRemainingAccess(live)
		default: // the new role may be a demotion
			p.narrow(ctx, live)
		}
	}
	for _, want := range p.partial.desired {
		if patch := p.newFieldPatch(want, false); patch != nil && patch.invalid == nil {
			p.narrow(ctx, patch.live, patch.target.Object)
		}
	}
}

func stampOf(o manifest.Object) string {
	return o.Unstructured().GetAnnotations()[addonv1alpha1.AnnotationApplied]
}

// narrowObsolete returns the obsolete grants to delete. A binding that was only renamed stays, with the subjects that a
// rendered binding admits too.
func (p *pass) narrowObsolete(ctx context.Context, grants manifest.Set) (deletes manifest.Set) {
	for _, live := range grants {
		var successors manifest.Set
		for _, want := range p.desired {
			if template.IsBinding(live.ID()) && template.IsBinding(want.ID()) && template.Covers(want, live) {
				successors = append(successors, want)
			}
		}
		if len(template.Subjects(template.Narrow(live, successors...))) == 0 {
			deletes = append(deletes, live)
		} else {
			p.narrow(ctx, live, successors...)
		}
	}
	return deletes
}

// narrow removes the subjects that none of the desired bindings has from a live binding.
func (p *pass) narrow(ctx context.Context, live manifest.Object, desired ...manifest.Object) {
	narrowed := template.Narrow(live, desired...)
	if len(template.Subjects(narrowed)) == len(template.Subjects(live)) {
		return
	}
	_, refusal, err := p.cluster.Patch(ctx, live, narrowed)
	if isConflict(err) { // a watch event triggers the next pass
		return
	}
	if err != nil || refusal != nil {
		p.noteRemainingAccess(live)
		return
	}
	p.announce("Revoked", "removed subjects from ", []manifest.ID{live.QualifiedID()})
}

func mayGrantAccess(o manifest.Object) bool {
	return template.GrantsAccess(o) || template.MayGrantAccess(o.ID()) || template.HoldsKeys(o)
}

// noteRemainingAccess records objects that should have been updated or deleted, if they may grant access.
func (p *pass) noteRemainingAccess(objects ...manifest.Object) {
	for _, o := range objects {
		if mayGrantAccess(o) {
			p.remainingAccess.Insert(o.QualifiedID())
		}
	}
}

// describeRemainingAccess returns a suffix for the message of a failed or held instance, or "".
func (p *pass) describeRemainingAccess() string {
	if len(p.remainingAccess) > 0 {
		text := "; access remains in " + summarize(slices.SortedFunc(maps.Keys(p.remainingAccess), manifest.CompareIDs))
		if p.brakeKeepsAccess && p.status.HeldPrune == nil {
			text += ", whose deletion will need approval"
		}
		return text
	}
	hasKeys := slices.ContainsFunc(p.status.Random, func(f v1alpha1.RandomFields) bool { return len(f.Kept) > 0 })
	hasGrants := hasKeys || p.isGrantInstance() || slices.ContainsFunc(p.status.Kinds, func(k v1alpha1.RenderedKind) bool {
		id := manifest.ID{APIVersion: k.APIVersion, Kind: k.Kind}
		return template.MayGrantAccess(id)
	})
	cannotRender := p.status.Phase == v1alpha1.PhaseFailed && p.result.outdated && !p.instance.Retired()
	if cannotRender && hasGrants && len(p.status.Kinds) > 0 {
		return "; existing access remains"
	}
	return ""
}
