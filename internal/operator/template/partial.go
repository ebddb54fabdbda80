package template

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/lastwrite"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// partialObjects are the existing objects of which an instance owns only fields.
type partialObjects struct {
	desired  manifest.Set
	live     map[manifest.ID]manifest.Object // of desired; shared with the cache
	missing  []manifest.ID
	obsolete manifest.Set // live objects that have the instance's fields, but are no longer desired
	patches  []*fieldPatch
}

// fieldPatch is a pending change to a partial object.
type fieldPatch struct {
	live, want, target manifest.Object
	digest             string          // of the inputs, apart from live
	result             manifest.Object // of the dry run
	refusal            *apply.Refusal
}

// appliedFields is the last patch of an object. It prevents a second one while the cache lags, and for values that the
// API server normalizes.
type appliedFields struct {
	lastwrite.Write
	digest string
}

func (a appliedFields) covers(live *unstructured.Unstructured, digest string) bool {
	return a.digest == digest && (a.ResourceVersion == live.GetResourceVersion() || a.AheadOf(live))
}

func (p *pass) fieldOwner() template.FieldOwner { return template.FieldOwner(p.instance.Key()) }

// observePartial loads p.partial from the caches, which it shares with parameters, and subscribes to their changes.
func (p *pass) observePartial(ctx context.Context, scopes inventory) error {
	ids, label := qualifiedIDs(p.partial.desired), p.fieldOwner().Key()
	seen, keys := sets.New[manifest.ID](), sets.New[toolscache.ObjectName]()
	for _, id := range ids {
		seen.Insert(id.Unversioned())
		keys.Insert(toolscache.NewObjectName(id.Namespace, id.Name))
	}
	p.partial.live, p.partial.obsolete = map[manifest.ID]manifest.Object{}, nil
	for _, s := range sorted(partialScopes(scopes)) {
		store, err := p.state.subscriber.read(ctx, s, func(e *event) bool {
			return keys.Has(toolscache.NewObjectName(e.namespace, e.name)) || slices.ContainsFunc(e.labels, func(set labels.Set) bool { return set.Has(label) })
		})
		if meta.IsNoMatchError(err) {
			if slices.ContainsFunc(ids, func(id manifest.ID) bool { return id.GVK() == s.kind }) {
				return waitingError("waiting for the cluster to serve " + s.kind.Kind)
			}
			continue
		}
		if err != nil {
			return err
		}
		for _, id := range ids {
			if u := store.Get(id.Namespace, id.Name); u != nil && id.GVK() == s.kind {
				p.partial.live[id] = manifest.Object{Tree: u.Object}
			}
		}
		for _, u := range store.ByIndex(indexLabel, label+"=true") {
			o := manifest.Object{Tree: u.Object}
			if id := o.QualifiedID().Unversioned(); !seen.Has(id) {
				seen.Insert(id)
				p.partial.obsolete = append(p.partial.obsolete, o)
			}
		}
	}
	slices.SortFunc(p.partial.obsolete, func(a, b manifest.Object) int { return manifest.CompareIDs(a.QualifiedID(), b.QualifiedID()) })
	p.partial.missing = slices.DeleteFunc(ids, func(id manifest.ID) bool { return p.partial.live[id].Tree != nil })
	maps.DeleteFunc(p.state.patched, func(id manifest.ID, _ appliedFields) bool { return p.partial.live[id].Tree == nil })
	return nil
}

// dryRunPartial sets p.partial.patches, and records the conflicts and refusals.
func (p *pass) dryRunPartial(ctx context.Context, changes *apply.Changeset) error {
	isolation := p.isolation()
	var patches []*fieldPatch
	for _, want := range p.partial.desired {
		if blocked := changes.Blocked(want); blocked != nil {
			p.recordRefused(*blocked)
		} else if patch := p.newFieldPatch(want, isolation.KeepsFields(want.QualifiedID())); patch != nil {
			patches = append(patches, patch)
		}
	}
	group, groupCtx := errgroup.WithContext(ctx)
	group.SetLimit(apply.DryRunConcurrency)
	for _, patch := range patches {
		group.Go(func() (err error) {
			patch.result, patch.refusal, err = p.cluster.Patch(groupCtx, patch.live, patch.target, client.DryRunAll)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	for _, patch := range patches {
		id := patch.live.QualifiedID()
		if patch.refusal != nil {
			p.recordRefused(*patch.refusal)
		} else if lists := p.fieldOwner().Merge(patch.result, patch.want, true).Appended; len(lists) > 0 { // every pass would add the item again
			p.failures[id] = failure{id: id, reason: reasonApplyFailed, message: fmt.Sprintf(
				"%s: the cluster changes an item of %s; render it as it is stored, including its defaults", id, lists[0])}
		} else if len(apply.ChangedFields(patch.live.Tree, patch.result.Tree)) == 0 {
			p.state.patched[id] = appliedFields{lastwrite.Of(patch.live.Unstructured()), patch.digest}
		} else {
			p.partial.patches = append(p.partial.patches, patch)
		}
	}
	return nil
}

// newFieldPatch returns nil if the object is missing, up to date or in conflict.
func (p *pass) newFieldPatch(want manifest.Object, keepObsolete bool) *fieldPatch {
	id := want.QualifiedID()
	live, exists := p.partial.live[id]
	digest := object.Hash([]any{want.Tree, keepObsolete, p.template.Spec.IgnoreFields})
	if !exists || p.state.patched[id].covers(live.Unstructured(), digest) {
		return nil
	}
	want = p.fieldOwner().WithIgnored(want, live, p.ignored)
	merged := p.fieldOwner().Merge(live, want, keepObsolete)
	if len(merged.Conflicts) > 0 {
		p.failures[id] = failure{id: id, reason: reasonConflict, message: merged.Describe(p.fieldOwner())}
		return nil
	}
	if reflect.DeepEqual(merged.Tree, live.Tree) {
		return nil
	}
	return &fieldPatch{live: live, want: want, target: merged.Object, digest: digest}
}

// applyPartial sends the patches and adds them to the report.
func (p *pass) applyPartial(ctx context.Context, report *apply.Report) error {
	for _, patch := range p.partial.patches {
		if err := p.checkFailures(); err != nil {
			return err
		}
		written, refusal, err := p.cluster.Patch(ctx, patch.live, patch.target)
		if err != nil {
			return err
		}
		if refusal != nil {
			p.recordRefused(*refusal)
			continue
		}
		id := patch.live.QualifiedID()
		p.partial.live[id], p.state.patched[id] = written, appliedFields{lastwrite.Of(written.Unstructured()), patch.digest}
		report.Applied = append(report.Applied, id)
	}
	report.Live = slices.AppendSeq(report.Live, maps.Values(p.partial.live))
	return nil
}

// releasable returns the obsolete partial objects that no failure could explain.
func (p *pass) releasable() manifest.Set {
	isolation := p.isolation()
	return slices.DeleteFunc(slices.Clone(p.partial.obsolete), func(o manifest.Object) bool { return isolation.KeepsFields(o.QualifiedID()) })
}

// release removes the instance's fields from live objects. It keeps the fields of an object that it now owns as a whole.
func (p *pass) release(ctx context.Context, objects manifest.Set) error {
	var released []manifest.ID
	defer func() { p.announce("Released", "released the fields of ", released) }()
	var refused []apply.Refusal
	for _, live := range objects {
		id := live.QualifiedID()
		_, refusal, err := p.cluster.Patch(ctx, live, p.fieldOwner().Release(live, slices.Contains(p.ids, id)))
		switch {
		case err != nil:
			return because("PruneFailed", err)
		case refusal != nil:
			refused = append(refused, *refusal)
		default:
			released = append(released, id)
		}
	}
	if len(refused) > 0 {
		return because("PruneFailed", fmt.Errorf("failed to release fields: %s", summarize(refused)))
	}
	return nil
}

// listPartial returns the objects that have fields of the instance, from the API server.
func (p *pass) listPartial(ctx context.Context, scopes inventory) (objects manifest.Set, _ error) {
	seen := sets.New[manifest.ID]()
	for _, s := range sorted(partialScopes(scopes)) {
		items, err := p.listLive(ctx, s)
		if err != nil && !meta.IsNoMatchError(err) {
			return nil, err
		}
		for _, u := range items {
			if o := (manifest.Object{Tree: u.Object}); !seen.Has(o.QualifiedID().Unversioned()) {
				seen.Insert(o.QualifiedID().Unversioned())
				objects = append(objects, o)
			}
		}
	}
	return objects, nil
}
