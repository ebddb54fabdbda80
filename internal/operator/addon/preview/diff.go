package preview

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	// maxDiffBytes leaves room for the spec and the plan within etcd's size limit.
	maxDiffBytes  = 256 << 10
	maxFieldBytes = 64 << 10
	// omittedValue replaces a value that exceeds a limit. Like v1alpha1.Masked, it is not JSON.
	omittedValue = "(too large)"
)

// Diff lists the changes of a plan with old and new values. It shows a name, path or value only if one of the public
// objects has it too (see Recorder.PublicRender). isSecret additionally masks a secret that was pasted into a plain value.
func Diff(p *engine.Previewed, public manifest.Set, isSecret func(string) bool) []v1alpha1.ObjectDiff {
	if p.Changeset == nil {
		return nil
	}
	d := &differ{live: byRef(p.Observed.Owned), desired: byRef(p.Desired), public: byRef(public), isSecret: isSecret, room: maxDiffBytes}
	var out []v1alpha1.ObjectDiff
	// Updates come first, so that large new objects cannot use up the size limit.
	for _, change := range p.Changeset.Changes {
		out = append(out, d.object(plan.Ref(change.ID), v1alpha1.DiffUpdate, change.Fields))
	}
	for _, ref := range p.Plan.Changes.Added {
		out = append(out, d.object(ref, v1alpha1.DiffCreate, nil))
	}
	for _, ref := range p.Plan.Changes.Removed {
		out = append(out, d.object(ref, v1alpha1.DiffDelete, nil))
	}
	return out
}

type differ struct {
	live, desired, public map[v1alpha1.ObjectRef]manifest.Set
	isSecret              func(string) bool
	room                  int // bytes
}

// object describes one object. changed are the paths that the dry run of an update reported.
func (d *differ) object(ref v1alpha1.ObjectRef, action v1alpha1.DiffAction, changed []string) v1alpha1.ObjectDiff {
	m := newMasker(ref, d.public[ref], d.isSecret)
	before, after := leaves(d.live[ref]), leaves(d.desired[ref])
	if action == v1alpha1.DiffCreate {
		changed = slices.DeleteFunc(slices.Sorted(maps.Keys(after)), func(path string) bool { return isOwnerMark(path, after[path]) })
	} else {
		changed = expand(withoutAddedDefaults(changed, before, after), before, after, m)
	}
	var fields []v1alpha1.FieldDiff
	for _, path := range changed {
		fields = append(fields, v1alpha1.FieldDiff{Path: m.path(path), Old: m.value(path, before[path]), New: m.value(path, after[path])})
	}
	// Sort after masking, so that the order reveals nothing.
	slices.SortStableFunc(fields, func(a, b v1alpha1.FieldDiff) int { return strings.Compare(a.Path, b.Path) })
	out := v1alpha1.ObjectDiff{Kind: ref.Kind, Name: m.name(), Action: action}
	deletesClaim := action == v1alpha1.DiffDelete && plan.IsData(ref)
	if deletesClaim && !d.isSecret(ref.Name) {
		// No public render has a PVC that an earlier revision dropped, but the plan's effect names it anyway.
		out.Name = ref.Name
	}
	for _, field := range slices.Compact(fields) {
		if encodedSize(field) > d.room || max(len(field.Old), len(field.New)) > maxFieldBytes {
			field.Old = omitValue(field.Old)
			field.New = omitValue(field.New)
		}
		size := encodedSize(field)
		if size > d.room {
			out.Omitted++
			continue
		}
		d.room -= size
		out.Fields = append(out.Fields, field)
	}
	return out
}

func encodedSize(field v1alpha1.FieldDiff) int {
	encoded, _ := json.Marshal(field) // cannot fail
	return len(encoded)
}

// omitValue drops the content of a value, but not whether it is unset or masked.
func omitValue(value string) string {
	if value == "" || value == v1alpha1.Masked {
		return value
	}
	return omittedValue
}

// withoutAddedDefaults omits the paths that neither the live nor the rendered object has, unless nothing else changes. The
// API server adds them, as it adds rollingUpdate to a Deployment that drops its strategy, and they would be masked.
func withoutAddedDefaults(changed []string, before, after map[string]any) []string {
	remaining := slices.DeleteFunc(slices.Clone(changed), func(path string) bool {
		return !hasField(before, path) && !hasField(after, path)
	})
	if len(remaining) == 0 {
		return changed
	}
	return remaining
}

// hasField reports whether one of the leaves is at or below a path.
func hasField(leaves map[string]any, path string) bool {
	if _, isLeaf := leaves[path]; isLeaf {
		return true
	}
	for leaf := range leaves {
		if isBelow(leaf, path) {
			return true
		}
	}
	return false
}

// expand replaces each changed subtree with its changed leaves. It skips removed leaves that the chart never rendered,
// which are mostly the API server's defaults.
func expand(changed []string, before, after map[string]any, m *masker) []string {
	all := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(all)
	all = slices.Compact(all)
	var out []string
	for _, parent := range changed {
		n := len(out)
		for i, _ := slices.BinarySearch(all, parent); i < len(all) && strings.HasPrefix(all[i], parent); i++ {
			path := all[i]
			if isBelow(path, parent) && !reflect.DeepEqual(before[path], after[path]) && (after[path] != nil || m.isPublic(path)) {
				out = append(out, path)
			}
		}
		if len(out) == n {
			out = append(out, parent)
		}
	}
	return out
}

func isOwnerMark(path string, value any) bool {
	if key, ok := strings.CutPrefix(path, "metadata.annotations["); ok {
		return object.IsDataMark(strings.TrimSuffix(key, "]"), value)
	}
	return isBelow(path, "metadata.ownerReferences")
}

func isBelow(path, parent string) bool {
	return strings.HasPrefix(path, parent+".") || strings.HasPrefix(path, parent+"[")
}

func leaves(set manifest.Set) map[string]any {
	out := map[string]any{}
	for _, o := range set {
		apply.WalkFields(o.Tree, func(path string, value any, leaf bool) {
			if leaf {
				out[path] = value
			}
		})
	}
	return out
}

func byRef(set manifest.Set) map[v1alpha1.ObjectRef]manifest.Set {
	out := map[v1alpha1.ObjectRef]manifest.Set{}
	for _, o := range set {
		ref := plan.Ref(o.ID())
		out[ref] = append(out[ref], o)
	}
	return out
}
