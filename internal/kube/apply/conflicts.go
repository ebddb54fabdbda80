package apply

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// resolveConflicts handles leftovers that server-side apply cannot remove because we do not own them:
//
//   - defaults or other managers' fields that are invalid with the desired ones, such as rollingUpdate with the
//     Recreate strategy, or value with valueFrom;
//   - our own list items whose merge key was edited.
//
// It sets s.patch to one patch that removes them and makes the desired changes, so that pods roll only once, and
// returns the patch's dry-run result. It returns nil if removing fields does not make the object valid.
func (c *Cluster) resolveConflicts(ctx context.Context, s *step) (*unstructured.Unstructured, error) {
	live := &unstructured.Unstructured{} // the cached copy may be stale or compacted
	live.SetGroupVersionKind(s.live.GroupVersionKind())
	if err := c.Live.Get(ctx, client.ObjectKeyFromObject(s.live), live); client.IgnoreNotFound(err) != nil {
		return nil, RequestError(err, "get %s", s.id)
	}

	replaced := live.GetUID() != s.live.GetUID()
	modified := s.version != "" && s.version != live.GetResourceVersion()
	if replaced || modified {
		return nil, conflictError(s.id)
	}

	from := live
	if s.fromHelm {
		from = c.withHelmFields(live)
	}

	base, desired, leftovers := c.splitFields(from, s.want)
	if base == nil {
		return nil, nil
	}

	var result *unstructured.Unstructured
	var failure error
	accepts := func(target map[string]any) bool {
		response, err := c.dryRunPatch(ctx, s, live, target)
		if err != nil {
			_, failure = c.interpret(err, *s, "dry-run") // nil for a refusal, which does not end the search
			return false
		}
		result = response
		return true
	}

	// The API server decides what conflicts, so this needs no table of mutually exclusive fields.
	minimize(leftovers, func(remove []fieldpath.Path) bool {
		if failure != nil {
			return false
		}
		merged, err := base.RemoveItems(fieldpath.NewSet(remove...)).Merge(desired)
		if err != nil {
			return false
		}
		return accepts(object.Map(merged.AsValue().Unstructured()))
	})

	if failure == nil && result != nil {
		if target, found := s.withoutRenamedItems(result); found {
			accepts(target)
		}
	}
	return result, failure
}

// dryRunPatch dry-runs the patch from live to target, and stores it in s if it is accepted.
func (c *Cluster) dryRunPatch(ctx context.Context, s *step, live *unstructured.Unstructured, target map[string]any) (*unstructured.Unstructured, error) {
	to := patchable(target)
	if s.fromHelm {
		to.SetManagedFields(c.withHelmFields(live).GetManagedFields())
	}
	patch, err := client.MergeFromWithOptions(patchable(live.Object), client.MergeFromWithOptimisticLock{}).Data(to)
	if err != nil {
		return nil, err
	}
	response := live.DeepCopy()
	if err := c.patch(ctx, response, patch, client.DryRunAll); err != nil {
		return nil, err
	}
	s.patch = patch
	return response, nil
}

func (c *Cluster) patch(ctx context.Context, u *unstructured.Unstructured, patch []byte, opts ...client.PatchOption) error {
	return c.Client.Patch(ctx, u, client.RawPatch(types.MergePatchType, patch), append(opts, client.FieldOwner(c.FieldManager))...)
}

// patchable returns a shallow copy of an object without status and managed fields.
func patchable(tree map[string]any) *unstructured.Unstructured {
	out := maps.Clone(tree)
	metadata := maps.Clone(object.Map(tree["metadata"]))
	delete(out, "status")
	delete(metadata, "managedFields")
	out["metadata"] = metadata
	return &unstructured.Unstructured{Object: out}
}

// splitFields returns base (live without the fields that an apply would prune), desired (want in typed form) and
// leftovers (the paths in base that want does not set). base is nil if either object does not match our schema.
func (c *Cluster) splitFields(live *unstructured.Unstructured, want manifest.Object) (base, desired *typed.TypedValue, leftovers []fieldpath.Path) {
	base, err := c.types().ObjectToTyped(patchable(live.Object), typed.AllowDuplicates)
	if err != nil {
		return nil, nil, nil
	}

	desired, err = c.types().ObjectToTyped(want.Unstructured())
	if err != nil {
		return nil, nil, nil
	}

	withParents := func(s *fieldpath.Set) *fieldpath.Set {
		return s.EnsureNamedFieldsAreMembers(desired.Schema(), desired.TypeRef())
	}
	desiredFields, _ := desired.ToFieldSet() // cannot fail for a validated value
	desiredFields = withParents(desiredFields)
	if mine, ok := ownedFields(live, c.FieldManager, live.GetAPIVersion()); ok {
		pruned := withParents(mine).Difference(desiredFields)
		for _, other := range c.otherManagers(live) {
			pruned = pruned.Difference(withParents(other.fields))
		}
		base = base.RemoveItems(pruned)
	}

	baseFields, _ := base.ToFieldSet()
	roots := fieldpath.NewSet()
	withParents(baseFields).Difference(desiredFields).Iterate(func(p fieldpath.Path) { // visits parents first
		name := ptr.Deref(p[len(p)-1].FieldName, "")
		removable := *p[0].FieldName != "metadata" && !slices.Contains(freeFormMaps, name)
		if removable && !hasAncestor(roots, p) {
			leftovers = append(leftovers, p.Copy())
			roots.Insert(p.Copy())
		}
	})

	return base, desired, leftovers
}

// minimize searches for a subset of items that satisfies ok and from which no item can be dropped. The result is the
// argument of the last successful call of ok. If the full set fails, it gives up after that one call.
func minimize[T any](items []T, ok func([]T) bool) {
	if !ok(items) {
		return
	}
	for size := (len(items) + 1) / 2; ; size = (size + 1) / 2 {
		before := len(items)
		for i := 0; i < len(items); {
			end := min(i+size, len(items))
			rest := slices.Concat(items[:i], items[end:])
			if ok(rest) {
				items = rest
			} else {
				i += size
			}
		}
		// Repeat until stable, since items can depend on each other, as a mount does on its volume.
		if size <= 1 && len(items) == before {
			return
		}
	}
}

// withoutRenamedItems returns a dry-run result without the list items that were ours until their key was edited, and
// whether there were any. Server-side apply would keep both the edited and the desired item, for example two copies of
// a container.
func (s step) withoutRenamedItems(result *unstructured.Unstructured) (map[string]any, bool) {
	if !sameDigest(s.want, s.live) { // in an upgrade, a missing item is simply new
		return nil, false
	}
	target := result.DeepCopy().Object
	dropRenamed(target, s.live.Object, s.want.Tree)
	return target, !reflect.DeepEqual(target, result.Object)
}

// dropRenamed removes renamed list items from target. A live item that is not desired counts as renamed if it has the
// position and content of a desired item that is missing from live.
func dropRenamed(target, live, want map[string]any) {
	for name, value := range want {
		dropRenamed(object.Map(target[name]), object.Map(live[name]), object.Map(value))
		wantItems, _ := value.([]any)
		liveItems, _ := live[name].([]any)
		targetItems, _ := target[name].([]any)
		desired, _ := byKey(name, wantItems)
		before, keyed := byKey(name, liveItems)
		if !keyed {
			continue
		}

		after, _ := byKey(name, targetItems)
		for i := range wantItems {
			key, _ := mergeKey(name, object.Map(wantItems[i]))
			dropRenamed(object.Map(after[key]), object.Map(before[key]), object.Map(wantItems[i]))
			if before[key] != nil || i >= len(liveItems) {
				continue
			}

			other, _ := mergeKey(name, object.Map(liveItems[i]))
			content := maps.Clone(object.Map(after[key]))
			maps.DeleteFunc(content, func(field string, _ any) bool { return slices.Contains(mergeKeys[name], field) })

			// An item with only a merge key, such as a pull secret, cannot be distinguished from one that another
			// manager added.
			renamed := desired[other] == nil && len(content) > 0 && len(mismatches("", content, after[other])) == 0
			if renamed {
				targetItems = slices.DeleteFunc(targetItems, func(item any) bool { return reflect.DeepEqual(item, after[other]) })
				target[name] = targetItems
			}
		}
	}
}
