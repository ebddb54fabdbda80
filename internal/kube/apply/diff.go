package apply

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// maxPath limits the length of a field path in bytes, since the names in it are untrusted.
const maxPath = 512

// ChangedFields returns the sorted paths at which two server responses for one object differ, ignoring status,
// server-set metadata and our own annotations.
//
// Items of keyed lists appear by key, as in spec.template.spec.containers[worker].image; items of other lists appear by
// index if the list's length is unchanged. An added or removed subtree is a single path, except in freeFormMaps.
func ChangedFields(live, next map[string]any) []string {
	return slices.Sorted(maps.Keys(ChangedValues(live, next)))
}

// ValueChange holds the two values of a field. A value is nil if the field is not set.
type ValueChange struct{ From, To any }

// ChangedValues is ChangedFields with the values, which may be secret. Those of a Secret's data are digests.
func ChangedValues(live, next map[string]any) map[string]ValueChange {
	d := differ{changes: map[string]ValueChange{}}
	for _, key := range keys(live, next) {
		switch key {
		case "apiVersion", "kind", "status":
			continue
		case "metadata":
			d.metadata(object.Map(live[key]), object.Map(next[key]))
		case "data":
			a, b := live[key], next[key]
			if object.IsSecret(live) && object.IsSecret(next) {
				a, b = digests(live), digests(next)
			}
			d.compare(key, key, a, b)
		default:
			d.compare(key, key, live[key], next[key])
		}
	}
	return d.changes
}

// Project returns the fields of live that desired sets, so that a comparison with desired ignores defaults and status.
func Project(live, desired map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range desired {
		out[key] = projectField(key, live[key], value)
	}
	return out
}

// projectField treats a missing list or free-form map as empty, because the API server drops empty ones. Any other empty
// map, such as a selector, differs from a missing one.
func projectField(name string, live, desired any) any {
	switch desired := desired.(type) {
	case nil:
		return nil
	case map[string]any:
		if live != nil || slices.Contains(freeFormMaps, name) {
			return Project(object.Map(live), desired)
		}
	case []any:
		items, _ := live.([]any)
		out := append([]any{}, items...)
		for i := range min(len(out), len(desired)) {
			out[i] = projectField("", out[i], desired[i])
		}
		return out
	}
	return live
}

type differ struct{ changes map[string]ValueChange }

func (d *differ) metadata(live, next map[string]any) {
	for _, key := range []string{"labels", "annotations", "ownerReferences", "finalizers"} {
		a, b := live[key], next[key]
		if key == "annotations" {
			a, b = userAnnotations(a), userAnnotations(b)
		}
		d.compare("metadata."+key, key, a, b)
	}
}

// freeFormMaps have user-defined keys, so each entry is treated as a separate field.
var freeFormMaps = []string{"data", "binaryData", "labels", "annotations", "matchLabels", "nodeSelector", "limits", "requests"}

// compare records where a and b differ. name is the last element of path.
func (d *differ) compare(path, name string, a, b any) {
	if reflect.DeepEqual(a, b) {
		return
	}
	am, aIsMap := a.(map[string]any)
	bm, bIsMap := b.(map[string]any)
	bothMaps := aIsMap && bIsMap
	mapAddedOrRemoved := (a == nil && bIsMap) || (b == nil && aIsMap)
	if bothMaps || (mapAddedOrRemoved && slices.Contains(freeFormMaps, name)) {
		for _, key := range keys(am, bm) {
			d.compare(fieldAt(path, key), key, am[key], bm[key])
		}
		return
	}
	al, aIsList := a.([]any)
	bl, bIsList := b.([]any)
	listsOrUnset := (aIsList || a == nil) && (bIsList || b == nil)
	if listsOrUnset && d.compareByKey(path, name, al, bl) {
		return
	}
	sameLength := aIsList && bIsList && len(al) == len(bl)
	if sameLength && areMaps(al) && areMaps(bl) {
		for i := range al {
			d.compare(fmt.Sprintf("%s[%d]", path, i), "", al[i], bl[i])
		}
		return
	}
	d.add(path, a, b)
}

// compareByKey compares two lists by merge key. It returns false if they have none.
func (d *differ) compareByKey(path, list string, a, b []any) bool {
	before, ok := byKey(list, a)
	if !ok {
		return false
	}
	after, ok := byKey(list, b)
	if !ok {
		return false
	}
	n := len(d.changes)
	for _, key := range keys(before, after) {
		d.compare(item(path, key), "", before[key], after[key])
	}
	if len(d.changes) == n { // only the order differs
		d.add(path, a, b)
	}
	return true
}

func (d *differ) add(path string, from, to any) {
	d.changes[display.Truncate(path, maxPath)] = ValueChange{from, to}
}

// mergeKeys maps keyed lists to their key fields.
var mergeKeys = map[string][]string{
	"containers":                {"name"},
	"initContainers":            {"name"},
	"ephemeralContainers":       {"name"},
	"env":                       {"name"},
	"volumes":                   {"name"},
	"imagePullSecrets":          {"name"},
	"secrets":                   {"name"},
	"resourceClaims":            {"name"},
	"schedulingGates":           {"name"},
	"ownerReferences":           {"name"},
	"ports":                     {"containerPort", "port", "protocol"}, // see portKey
	"claims":                    {"name"},
	"volumeMounts":              {"mountPath"},
	"volumeDevices":             {"devicePath"},
	"hostAliases":               {"ip"},
	"topologySpreadConstraints": {"topologyKey", "whenUnsatisfiable"},
}

// byKey indexes a keyed list. It returns false if the list is not keyed, or if a key is missing or repeated.
func byKey(list string, items []any) (map[string]any, bool) {
	out := make(map[string]any, len(items))
	for _, i := range items {
		key, ok := mergeKey(list, object.Map(i))
		if _, twice := out[key]; !ok || twice {
			return nil, false
		}
		out[key] = i
	}
	return out, mergeKeys[list] != nil
}

func mergeKey(list string, item map[string]any) (string, bool) {
	if list == "ports" {
		return portKey(item)
	}
	var parts []string
	for _, name := range mergeKeys[list] {
		part, ok := item[name].(string)
		if !ok {
			return "", false
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "/"), len(parts) > 0
}

// portKey returns the number of a container or Service port, with the protocol unless it is TCP.
func portKey(port map[string]any) (string, bool) {
	n, ok := port["containerPort"].(int64)
	if !ok {
		n, ok = port["port"].(int64)
	}
	if !ok {
		return "", false
	}
	key := fmt.Sprint(n)
	if protocol, _ := port["protocol"].(string); protocol != "" && protocol != "TCP" {
		key += "/" + protocol
	}
	return key, true
}

var plainName = lazy.Regexp(`^[A-Za-z0-9_-]+$`)

// fieldAt appends name to path, in brackets if it contains dots or other special characters.
func fieldAt(path, name string) string {
	if !plainName().MatchString(name) {
		return item(path, name)
	}
	return path + "." + name
}

func item(path, key string) string { return path + "[" + key + "]" }

func keys(a, b map[string]any) []string {
	all := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(all)
	return slices.Compact(all)
}

// userAnnotations returns annotations without ours and kubectl's, or nil if none remain.
func userAnnotations(annotations any) any {
	out := maps.Clone(object.Map(annotations))
	for _, mark := range []string{v1alpha1.AnnotationApplied, v1alpha1.AnnotationRun, lastApplied} {
		delete(out, mark)
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

func areMaps(list []any) bool {
	for _, v := range list {
		if _, ok := v.(map[string]any); !ok {
			return false
		}
	}
	return true
}

// jobLabels are added to a Job by the API server.
var jobLabels = []string{"controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name"}

// withoutGeneratedFields returns a copy of a Job without the fields that differ each time it is created.
func withoutGeneratedFields(job map[string]any) map[string]any {
	out := runtime.DeepCopyJSON(job)
	unstructured.RemoveNestedField(out, "metadata", "finalizers")
	unstructured.RemoveNestedField(out, "spec", "selector")
	object.RemoveNetworkWait(out)
	for _, label := range jobLabels {
		unstructured.RemoveNestedField(out, "metadata", "labels", label)
		unstructured.RemoveNestedField(out, "spec", "template", "metadata", "labels", label)
	}
	return out
}

// mismatches returns the paths at which live differs from want, ignoring fields that want does not set.
func mismatches(path string, want, live any) []string {
	fields := object.Map(want)
	if fields == nil && !reflect.DeepEqual(want, live) {
		return []string{path}
	}
	var paths []string
	for _, key := range keys(fields, nil) {
		paths = append(paths, mismatches(fieldAt(path, key), fields[key], object.Map(live)[key])...)
	}
	return paths
}
