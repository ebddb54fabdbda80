package template

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// These rules apply to an object of which an instance owns only fields:
//
//   - Changes to rendered fields are reverted, but not denied under strict. If kubectl replace removes zae's record while
//     the controller is down, the fields count as new. A value that another instance renders is never overwritten.
//   - A list of scalars, such as args, is one value. Other lists keep their entries, and the rendered ones stay in the
//     rendered order. Items are matched by the keys in Kubernetes' or the CRD's schema, or by value in a list without keys,
//     such as subjects. An item is refused if its key is missing or repeated, or if it has the name of another writer's item
//     in a custom resource's list without keys.
//   - A field that zae added is removed when it is no longer rendered, unless the deletion policy is Orphan, its value
//     was changed, or another instance or a server-side applier also sets it. A field that existed before keeps its last
//     value. The adopt annotation allows an overwrite too.
//   - A list without keys is atomic to server-side apply. When another applier writes it, the rendered entries are
//     missing until zae restores them. If another instance renders the whole object with that list, that is a conflict,
//     unless its Template has the list in ignoreFields.
//   - An instance's label selectors do not see the labels that it added, so it can add a label to the objects that lack it.
//   - If the cluster refuses to remove fields, a teardown leaves them and records the event ReleaseRefused.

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
	live, want manifest.Object
	options    template.MergeOptions
	digest     string // of the inputs, apart from live
	target     template.Merged
	result     manifest.Object // of the dry run
	refusal    *apply.Refusal
	invalid    error // from merging
}

// fieldRecord is a copy of the instance's annotation on an object, which kubectl replace would remove.
type fieldRecord struct {
	uid  types.UID
	text string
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
	ids := template.QualifiedIDs(p.partial.desired)
	label := p.fieldOwner().Key()
	seen := sets.New[manifest.ID]()
	keys := sets.New[toolscache.ObjectName]()
	for _, id := range ids {
		seen.Insert(id.Unversioned())
		keys.Insert(toolscache.NewObjectName(id.Namespace, id.Name))
	}

	p.partial.live = map[manifest.ID]manifest.Object{}
	p.partial.obsolete = nil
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
				if !p.state.patched[o.QualifiedID()].AheadOf(u) { // otherwise it is already released
					p.partial.obsolete = append(p.partial.obsolete, o)
				}
			}
		}
	}

	slices.SortFunc(p.partial.obsolete, func(a, b manifest.Object) int { return manifest.CompareIDs(a.QualifiedID(), b.QualifiedID()) })
	p.partial.missing = slices.DeleteFunc(ids, func(id manifest.ID) bool { return p.partial.live[id].Tree != nil })
	maps.DeleteFunc(p.state.patched, func(id manifest.ID, _ appliedFields) bool { return !seen.Has(id.Unversioned()) })
	maps.DeleteFunc(p.state.records, func(id manifest.ID, _ fieldRecord) bool { return p.partial.live[id].Tree == nil })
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
		group.Go(func() error { return p.dryRunPatch(groupCtx, patch) })
	}

	if err := group.Wait(); err != nil {
		return err
	}

	for _, patch := range patches {
		switch id := patch.live.QualifiedID(); {
		case patch.invalid != nil:
			p.failures[id] = failure{id: id, reason: template.ReasonApplyFailed, message: patch.invalid.Error()}
			if _, conflict := errors.AsType[*template.ConflictError](patch.invalid); conflict {
				p.failures[id] = failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: patch.invalid.Error()}
			}
		case patch.refusal != nil:
			p.recordRefused(*patch.refusal)
		case len(apply.ChangedFields(patch.live.Tree, patch.result.Tree)) == 0:
			p.state.patched[id] = appliedFields{lastwrite.Of(patch.live.Unstructured()), patch.digest}
		default:
			p.partial.patches = append(p.partial.patches, patch)
		}
	}

	return nil
}

// newFieldPatch returns nil if the object is missing or up to date.
func (p *pass) newFieldPatch(want manifest.Object, keepObsolete bool) *fieldPatch {
	id := want.QualifiedID()
	live, exists := p.partial.live[id]
	digest := object.Hash([]any{want.Tree, keepObsolete, p.template.Spec.IgnoreFields})
	if !exists || p.state.patched[id].covers(live.Unstructured(), digest) {
		return nil
	}
	patch := &fieldPatch{
		live:   live,
		want:   want,
		digest: digest,
		options: template.MergeOptions{
			Schemas:      p.schemas,
			Ignored:      p.ignored,
			KeepObsolete: keepObsolete,
			LastRecord:   p.rememberRecord(live),
		},
	}
	patch.merge(p.fieldOwner())
	if patch.invalid == nil && reflect.DeepEqual(patch.target.Tree, live.Tree) {
		p.state.patched[id] = appliedFields{lastwrite.Of(live.Unstructured()), digest}
		return nil
	}
	return patch
}

func (f *fieldPatch) merge(owner template.FieldOwner) {
	f.target, f.invalid = owner.Merge(f.live, f.want, f.options)
}

// rememberRecord returns the last record that an object had.
func (p *pass) rememberRecord(live manifest.Object) string {
	id := live.QualifiedID()
	u := live.Unstructured()
	if text := u.GetAnnotations()[p.fieldOwner().Key()]; text != "" || p.state.records[id].uid != u.GetUID() {
		p.state.records[id] = fieldRecord{u.GetUID(), text}
	}
	return p.state.records[id].text
}

// dryRunPatch completes a patch with what only the API server knows: the other field managers, and how it stores values.
// It runs concurrently and modifies only the patch.
func (p *pass) dryRunPatch(ctx context.Context, f *fieldPatch) (err error) {
	owner := f.live.Unstructured().GetLabels()[templatesv1.LabelOwner]
	ownedByOther := owner != "" && owner != string(p.instance.UID)
	if f.invalid == nil && (f.target.Removes || ownedByOther) {
		if f.live, err = p.withManagedFields(ctx, f.live); err != nil {
			return err
		}
		f.merge(p.fieldOwner())
	}

	for _, first := range []bool{true, false} {
		if f.invalid != nil {
			return nil //nolint:nilerr // the caller reports invalid as a failure of this object
		}

		f.result, f.refusal, err = p.cluster.Patch(ctx, f.live, f.target.Object, client.DryRunAll)
		if err != nil {
			return err
		}
		if f.refusal != nil {
			return nil
		}

		stored, changed := f.options.AsStored(f.target, f.result)
		if !first || !changed {
			break
		}
		f.options = stored
		f.merge(p.fieldOwner())
	}

	if ownedByOther {
		return p.checkOwner(ctx, f)
	}
	return nil
}

// withManagedFields returns a cached object with its managedFields. It uses an empty dry run, which needs no permission to
// get the object.
func (p *pass) withManagedFields(ctx context.Context, live manifest.Object) (manifest.Object, error) {
	if object.Map(live.Tree["metadata"])["managedFields"] != nil {
		return live, nil
	}
	result, _, err := p.cluster.Patch(ctx, live, live, client.DryRunAll)
	if err != nil {
		return live, err
	}
	live = live.Clone()
	live.Unstructured().SetManagedFields(result.Unstructured().GetManagedFields())
	return live, nil
}

// checkOwner reports a conflict if the instance that owns the whole object would revert the patch.
func (p *pass) checkOwner(ctx context.Context, f *fieldPatch) (err error) {
	var owner templatesv1.TemplateInstance
	if err := p.client.Get(ctx, parseKey(ownerKey(f.live.Unstructured())), &owner); err != nil {
		return nil //nolint:nilerr // no instance enforces the object
	}
	var tmpl templatesv1.Template
	_ = p.client.Get(ctx, owner.TemplateKey(), &tmpl) // without it, nothing is ignored
	if tmpl.Spec.Sync == templatesv1.SyncOnce {
		return nil
	}
	result := f.result
	if ignored, _ := ignore.Parse(tmpl.Spec.IgnoreFields); len(ignored) > 0 {
		enforced := f.target.Clone()
		ignored.Copy(enforced.Tree, f.live.Tree)
		if result, f.refusal, err = p.cluster.Patch(ctx, f.live, enforced, client.DryRunAll); err != nil {
			return err
		}
	}
	if taken := template.AppliedPaths(f.live, Name).Difference(template.AppliedPaths(result, Name)); len(taken) > 0 && f.refusal == nil {
		f.invalid = &template.ConflictError{ID: f.live.QualifiedID(), Paths: sets.List(taken), Rival: template.FieldOwner(owner.Key())}
	}
	return nil
}

// applyPartial sends the patches and adds them to the report.
func (p *pass) applyPartial(ctx context.Context, report *apply.Report) error {
	for _, patch := range p.partial.patches {
		if err := p.checkFailures(); err != nil {
			return err
		}
		written, refusal, err := p.cluster.Patch(ctx, patch.live, patch.target.Object)
		if err != nil {
			return err
		}
		if refusal != nil {
			p.recordRefused(*refusal)
			continue
		}
		id := patch.live.QualifiedID()
		p.partial.live[id] = written
		p.state.patched[id] = appliedFields{lastwrite.Of(written.Unstructured()), patch.digest}
		p.rememberRecord(written)
		report.Applied = append(report.Applied, id)
	}
	report.Live = slices.AppendSeq(report.Live, maps.Values(p.partial.live))
	return nil
}
