package template

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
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

// partialOwner writes and releases the fields that an instance owns in the objects of others.
type partialOwner struct {
	applier  applier
	client   client.Reader
	schemas  *template.Schemas
	events   *eventLog
	failures *failureSet
	history  fieldHistory
	instance *templatesv1.TemplateInstance
}

// fieldHistory is what an instance remembers of its partial objects between passes.
type fieldHistory struct {
	patched map[manifest.ID]appliedFields
	records map[manifest.ID]fieldRecord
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

func fieldOwnerOf(instance *templatesv1.TemplateInstance) template.FieldOwner {
	return template.FieldOwner(instance.Key())
}

// dryRun returns the patches that change something, and records the conflicts and refusals.
func (po *partialOwner) dryRun(ctx context.Context, desired *render, observed observation, changes *apply.Changeset) (changing []*fieldPatch, _ error) {
	isolation := template.NewIsolation(po.failures.ids(), template.Family{}) // fields do not depend on the family
	var patches []*fieldPatch
	for _, want := range desired.partial {
		if blocked := changes.Blocked(want); blocked != nil {
			po.failures.recordRefused(desired, *blocked)
		} else if patch := po.newPatch(desired, observed, want, isolation.KeepsFields(want.QualifiedID())); patch != nil {
			patches = append(patches, patch)
		}
	}

	group, groupCtx := errgroup.WithContext(ctx)
	group.SetLimit(apply.DryRunConcurrency)
	for _, patch := range patches {
		group.Go(func() error { return po.dryRunPatch(groupCtx, patch) })
	}

	if err := group.Wait(); err != nil {
		return nil, err
	}

	for _, patch := range patches {
		switch id := patch.live.QualifiedID(); {
		case patch.invalid != nil:
			po.failures.add(failure{id: id, reason: template.ReasonApplyFailed, message: patch.invalid.Error()})
			if _, conflict := errors.AsType[*template.ConflictError](patch.invalid); conflict {
				po.failures.add(failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: patch.invalid.Error()})
			}
		case patch.refusal != nil:
			po.failures.recordRefused(desired, *patch.refusal)
		case len(apply.ChangedFields(patch.live.Tree, patch.result.Tree)) == 0:
			po.history.patched[id] = appliedFields{lastwrite.Of(patch.live.Unstructured()), patch.digest}
		default:
			changing = append(changing, patch)
		}
	}
	return changing, nil
}

// newPatch returns nil if the object is missing or up to date.
func (po *partialOwner) newPatch(desired *render, observed observation, want manifest.Object, keepObsolete bool) *fieldPatch {
	id := want.QualifiedID()
	live, exists := observed.partial.live[id]
	digest := object.Hash([]any{want.Tree, keepObsolete, desired.template.Spec.IgnoreFields})
	if !exists || po.history.patched[id].covers(live.Unstructured(), digest) {
		return nil
	}
	patch := &fieldPatch{
		live:   live,
		want:   want,
		digest: digest,
		options: template.MergeOptions{
			Schemas:      po.schemas,
			Ignored:      desired.ignored,
			KeepObsolete: keepObsolete,
			LastRecord:   po.rememberRecord(live),
		},
	}
	patch.merge(fieldOwnerOf(po.instance))
	if patch.invalid == nil && reflect.DeepEqual(patch.target.Tree, live.Tree) {
		po.history.patched[id] = appliedFields{lastwrite.Of(live.Unstructured()), digest}
		return nil
	}
	return patch
}

func (f *fieldPatch) merge(owner template.FieldOwner) {
	f.target, f.invalid = owner.Merge(f.live, f.want, f.options)
}

// rememberRecord returns the last record that an object had.
func (po *partialOwner) rememberRecord(live manifest.Object) string {
	id := live.QualifiedID()
	u := live.Unstructured()
	if text := u.GetAnnotations()[fieldOwnerOf(po.instance).Key()]; text != "" || po.history.records[id].uid != u.GetUID() {
		po.history.records[id] = fieldRecord{u.GetUID(), text}
	}
	return po.history.records[id].text
}

// dryRunPatch completes a patch with what only the API server knows: the other field managers, and how it stores values.
// It runs concurrently and modifies only the patch.
func (po *partialOwner) dryRunPatch(ctx context.Context, f *fieldPatch) (err error) {
	owner := f.live.Unstructured().GetLabels()[templatesv1.LabelOwner]
	ownedByOther := owner != "" && owner != string(po.instance.UID)
	if f.invalid == nil && (f.target.Removes || ownedByOther) {
		if f.live, err = po.withManagedFields(ctx, f.live); err != nil {
			return err
		}
		f.merge(fieldOwnerOf(po.instance))
	}

	for _, first := range []bool{true, false} {
		if f.invalid != nil {
			return nil //nolint:nilerr // the caller reports invalid as a failure of this object
		}

		f.result, f.refusal, err = po.applier.patch(ctx, f.live, f.target.Object, client.DryRunAll)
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
		f.merge(fieldOwnerOf(po.instance))
	}

	if ownedByOther {
		return po.checkOwner(ctx, f)
	}
	return nil
}

// withManagedFields returns a cached object with its managedFields. It uses an empty dry run, which needs no permission to
// get the object.
func (po *partialOwner) withManagedFields(ctx context.Context, live manifest.Object) (manifest.Object, error) {
	if object.Map(live.Tree["metadata"])["managedFields"] != nil {
		return live, nil
	}
	result, _, err := po.applier.patch(ctx, live, live, client.DryRunAll)
	if err != nil {
		return live, err
	}
	live = live.Clone()
	live.Unstructured().SetManagedFields(result.Unstructured().GetManagedFields())
	return live, nil
}

// checkOwner reports a conflict if the instance that owns the whole object would revert the patch.
func (po *partialOwner) checkOwner(ctx context.Context, f *fieldPatch) (err error) {
	var owner templatesv1.TemplateInstance
	if err := po.client.Get(ctx, parseKey(ownerKey(f.live.Unstructured())), &owner); err != nil {
		return nil //nolint:nilerr // no instance enforces the object
	}
	var tmpl templatesv1.Template
	_ = po.client.Get(ctx, owner.TemplateKey(), &tmpl) // without it, nothing is ignored
	if tmpl.Spec.Sync == templatesv1.SyncOnce {
		return nil
	}
	result := f.result
	if ignored, _ := ignore.Parse(tmpl.Spec.IgnoreFields); len(ignored) > 0 {
		enforced := f.target.Clone()
		ignored.Copy(enforced.Tree, f.live.Tree)
		if result, f.refusal, err = po.applier.patch(ctx, f.live, enforced, client.DryRunAll); err != nil {
			return err
		}
	}
	if taken := template.AppliedPaths(f.live, Name).Difference(template.AppliedPaths(result, Name)); len(taken) > 0 && f.refusal == nil {
		f.invalid = &template.ConflictError{ID: f.live.QualifiedID(), Paths: sets.List(taken), Rival: template.FieldOwner(owner.Key())}
	}
	return nil
}

// apply sends the patches and adds them to the report.
func (po *partialOwner) apply(ctx context.Context, desired *render, observed observation, patches []*fieldPatch, report *apply.Report) error {
	for _, patch := range patches {
		if err := po.failures.check(); err != nil {
			return err
		}
		written, refusal, err := po.applier.patch(ctx, patch.live, patch.target.Object)
		if err != nil {
			return err
		}
		if refusal != nil {
			po.failures.recordRefused(desired, *refusal)
			continue
		}
		id := patch.live.QualifiedID()
		observed.partial.live[id] = written
		po.history.patched[id] = appliedFields{lastwrite.Of(written.Unstructured()), patch.digest}
		po.rememberRecord(written)
		report.Applied = append(report.Applied, id)
	}
	report.Live = slices.AppendSeq(report.Live, maps.Values(observed.partial.live))
	return nil
}
