package apply

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Server-side apply turns a map that loses its last key into null, which the cluster then stores, drops or refuses:
// https://github.com/kubernetes/kubernetes/issues/135841. It drops a keyed list that loses its last item. Built-in kinds
// treat all of these as unset, so only custom resources need the corrections in this file.

func isCustomResource(id manifest.ID) bool { return !scheme.Scheme.Recognizes(id.GVK()) }

// keepEmptiedFields takes the outcome of a dry run, and corrects it if a map or list is emptied. It then sets s.patch to
// one patch that makes all desired changes, so that no client sees null or a partial change.
func (c *Cluster) keepEmptiedFields(ctx context.Context, o Owner, s *step, result *unstructured.Unstructured, err error) (*unstructured.Unstructured, error) {
	if s.live == nil || s.fromHelm || !isCustomResource(s.id) {
		return result, err
	}

	emptied := c.emptiedFields(s.want, s.live)
	if err == nil {
		// The CRD's default for a field can replace the null, so the result need not be unset.
		emptied = slices.DeleteFunc(emptied, func(path fieldpath.Path) bool { return isEmptyCollection(valueAt(result.Object, path)) })
		emptied = append(emptied, c.listsLostWithParent(*s, result)...)
	} else if len(emptied) > 0 && classify(err) == refused {
		result, err = c.dryRunOtherChanges(ctx, o, *s, emptied)
	}
	if err != nil || len(emptied) == 0 {
		return result, err
	}

	target := result.DeepCopy().Object
	for _, path := range emptied {
		empty := valueAt(s.want.Tree, path)
		if empty == nil { // an omitted map
			empty = map[string]any{}
		}
		if !setValueAt(target, path, empty) {
			return c.dryRunWrite(ctx, o, s) // the list item is gone, so no patch can be built
		}
	}
	return c.dryRunPatch(ctx, s, s.live, target)
}

// dryRunOtherChanges lets the API server merge all changes but the emptied fields. It first omits those, because their
// old content may be invalid with the other changes. If that is refused, as for a required field, it keeps the content.
func (c *Cluster) dryRunOtherChanges(ctx context.Context, o Owner, s step, emptied []fieldpath.Path) (*unstructured.Unstructured, error) {
	want := s.want
	s.want = want.Clone()
	for _, path := range emptied {
		deleteValueAt(s.want.Tree, path)
	}
	result, err := c.write(ctx, o, s, client.DryRunAll)
	if classify(err) != refused {
		return result, err
	}

	s.want = want.Clone()
	for _, path := range emptied {
		setValueAt(s.want.Tree, path, valueAt(s.live.Object, path))
	}
	return c.write(ctx, o, s, client.DryRunAll)
}

// emptiedFields returns the maps and lists that would outlast an apply of want, but lose their last entry.
func (c *Cluster) emptiedFields(want manifest.Object, live *unstructured.Unstructured) []fieldpath.Path {
	mine := c.appliedFields(live)
	candidates := slices.Concat(emptyFields(want.Tree, mine), c.omittedSharedMaps(want, live, mine))
	return slices.DeleteFunc(candidates, func(path fieldpath.Path) bool {
		entries := fieldsBelow(mine, path)
		if entries.Empty() || c.othersOwnEntries(live, path) {
			return true
		}
		for key := range object.Map(valueAt(live.Object, path)) {
			element := fieldpath.PathElement{FieldName: &key}
			if !entries.Members.Has(element) && entries.WithPrefix(element).Empty() {
				return true // a key without an owner, such as a default, stays
			}
		}
		return false
	})
}

// omittedSharedMaps returns the maps that want no longer has, but that stay because another manager owns the map itself.
func (c *Cluster) omittedSharedMaps(want manifest.Object, live *unstructured.Unstructured, mine *fieldpath.Set) (paths []fieldpath.Path) {
	shared := fieldpath.NewSet()
	for _, other := range c.otherManagers(live) {
		shared = shared.Union(other.fields)
	}
	for path := range shared.All() {
		isContent := *path[0].FieldName != "metadata" && *path[0].FieldName != "status"
		isMap := path[len(path)-1].FieldName != nil && object.Map(valueAt(live.Object, path)) != nil
		if isContent && isMap && valueAt(want.Tree, path) == nil && !fieldsBelow(mine, path).Empty() {
			paths = append(paths, path.Copy())
		}
	}
	return paths
}

// listsLostWithParent returns the empty lists whose parent a dry run has dropped. No manager can own an empty keyed list,
// so it does not keep a parent whose other fields are removed.
func (c *Cluster) listsLostWithParent(s step, result *unstructured.Unstructured) []fieldpath.Path {
	return slices.DeleteFunc(emptyFields(s.want.Tree, c.appliedFields(s.live)), func(path fieldpath.Path) bool {
		_, isList := valueAt(s.want.Tree, path).([]any)
		parent := path[:len(path)-1]
		return !isList || valueAt(result.Object, parent) != nil
	})
}

// planRepair takes the step of an object that is otherwise up to date. It reports whether the object lacks an empty map
// or list that an apply would store, and then prepares s for that apply.
//
// A CRD or a webhook may remove such a field on every write. Only a dry run reveals that, so its result is remembered.
func (c *Cluster) planRepair(ctx context.Context, o Owner, want manifest.Object, s *step) bool {
	if s.live.GetDeletionTimestamp() != nil || !isCustomResource(s.id) {
		return false
	}
	mine := c.appliedFields(s.live)
	lost := unsetIn(s.live, emptyFields(want.Tree, mine))
	if len(lost) == 0 {
		return false
	}

	s.version = s.live.GetResourceVersion()
	s.want = want.Clone()
	if c.Preserve != nil {
		c.Preserve(s.want.Tree, s.live.Object)
	}
	ignored := func(path fieldpath.Path) bool { return valueAt(s.want.Tree, path) == nil }
	lost = slices.DeleteFunc(lost, ignored)

	state := c.state(o.UID)
	digest := s.live.GetAnnotations()[v1alpha1.AnnotationApplied]
	key := object.Hash([]any{s.live.GetUID(), digest, fieldpath.NewSet(lost...).String()})
	if len(lost) == 0 || state.unrepairable[s.id] == key {
		return false
	}

	result, err := c.write(ctx, o, *s, client.DryRunAll)
	if err == nil && len(unsetIn(result, lost)) < len(lost) {
		return true
	}

	// A list that we do not own may have been removed by someone else. That is drift, so its repair reports the error.
	mayBeDrift := func(path fieldpath.Path) bool {
		_, isList := valueAt(s.want.Tree, path).([]any)
		return isList && !mine.Has(path)
	}
	if err != nil && slices.ContainsFunc(lost, mayBeDrift) {
		return true
	}

	// Otherwise, an error must not fail an object that needs no other write. After a failed request, the next call tries again.
	if err == nil || classify(err) == refused {
		if state.unrepairable == nil {
			state.unrepairable = map[manifest.ID]string{}
		}
		state.unrepairable[s.id] = key
	}
	return false
}

// forgetRepairs drops the results of planRepair for the objects that are no longer desired.
func (c *Cluster) forgetRepairs(o Owner, live map[manifest.ID]*unstructured.Unstructured) {
	maps.DeleteFunc(c.state(o.UID).unrepairable, func(id manifest.ID, _ string) bool { return live[id] == nil })
}

// satisfiedEmptyLists returns the empty lists of want that have no items in live, or only other managers' keyed items.
// They are not drift even if we do not own them, because no manager can own an empty keyed list.
func (c *Cluster) satisfiedEmptyLists(want manifest.Object, live *unstructured.Unstructured, mine *fieldpath.Set) *fieldpath.Set {
	lists := fieldpath.NewSet()
	for _, path := range emptyFields(want.Tree, mine) {
		if _, isList := valueAt(want.Tree, path).([]any); !isList {
			continue
		}
		ownedAsWhole := func(m managerFields) bool { return hasLeafAncestor(m.fields, path) }
		inAtomicMap := hasLeafAncestor(mine, path) || slices.ContainsFunc(c.otherManagers(live), ownedAsWhole)
		if inAtomicMap {
			continue
		}
		stored := valueAt(live.Object, path)
		items, isList := stored.([]any)
		if stored != nil && !isList {
			continue
		}
		if len(items) == 0 || c.othersOwnEntries(live, path) {
			lists.Insert(path)
		}
	}
	return lists
}

// emptyFields returns the paths of the empty maps and lists in an object, apart from metadata and status. It enters only
// the keyed lists that mine has items of, because an apply stores any other list as it is.
func emptyFields(tree map[string]any, mine *fieldpath.Set) []fieldpath.Path {
	content := maps.Clone(tree)
	delete(content, "metadata")
	delete(content, "status")
	return emptyFieldsBelow(content, mine)
}

func emptyFieldsBelow(node any, mine *fieldpath.Set) []fieldpath.Path {
	var paths []fieldpath.Path
	visit := func(element fieldpath.PathElement) {
		child := childOf(node, element)
		if isEmptyCollection(child) {
			paths = append(paths, fieldpath.Path{element})
			return
		}
		for _, path := range emptyFieldsBelow(child, mine.WithPrefix(element)) {
			paths = append(paths, slices.Insert(path, 0, element))
		}
	}

	switch node := node.(type) {
	case map[string]any:
		for key := range node {
			visit(fieldpath.PathElement{FieldName: &key})
		}
	case []any:
		mine.Children.Iterate(visit)
	}
	return paths
}

func isEmptyCollection(node any) bool {
	switch node := node.(type) {
	case map[string]any:
		return len(node) == 0
	case []any:
		return len(node) == 0
	}
	return false
}

// unsetIn returns the paths that are null or missing in u.
func unsetIn(u *unstructured.Unstructured, paths []fieldpath.Path) []fieldpath.Path {
	return slices.DeleteFunc(slices.Clone(paths), func(path fieldpath.Path) bool { return valueAt(u.Object, path) != nil })
}

// appliedFields returns the fields that we have applied, under any API version.
func (c *Cluster) appliedFields(live *unstructured.Unstructured) *fieldpath.Set {
	for _, e := range managedEntries(live) {
		if !c.ours(e) {
			continue
		}
		if set, ok := e.set(); ok {
			return set
		}
	}
	return fieldpath.NewSet()
}

// othersOwnEntries reports whether another manager owns a key or an item of the map or keyed list at path.
func (c *Cluster) othersOwnEntries(live *unstructured.Unstructured, path fieldpath.Path) bool {
	return slices.ContainsFunc(c.otherManagers(live), func(other managerFields) bool {
		return !fieldsBelow(other.fields, path).Empty()
	})
}
