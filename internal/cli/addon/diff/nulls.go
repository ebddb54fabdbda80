package diff

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// nullEmptied replaces the maps that lose their last key with null, as server-side apply does, and returns a warning for
// each. spec.values itself stays as it is, because the cluster refuses null there.
func (f resourceFile) nullEmptied(all []apitype.EmptiedMap) (warnings []string) {
	for _, emptied := range all {
		path := append([]string{"spec"}, emptied.Path...)
		_, inFile, _ := unstructured.NestedFieldNoCopy(f.resource.Object, path...)
		if !inFile && !emptied.Shared { // the request does not distinguish omitted values from empty ones
			continue
		}

		result := "which the cluster refuses"
		if inValues := len(emptied.Path) > 1; inValues {
			result = "which removes the chart's defaults"
			setNull(f.resource.Object, path)
		}

		advice := "to prevent that, delete it from the file"
		if emptied.Shared {
			advice = "the file is not its only owner, so keep a key in it to prevent that"
		}
		warnings = append(warnings,
			strings.Join(path, ".")+" loses its last key, so server-side apply can make it null, "+result+"; "+advice)
	}
	return warnings
}

// effectsAfterNull returns the serious effects that only the file as written has. The null of an emptied map delays them
// until the next apply.
func effectsAfterNull(written, withNull *apitype.Preview) (later []effect.Effect) {
	immediate := plan.Effects(withNull.Addon.Plan)
	for _, e := range plan.Effects(written.Addon.Plan) {
		isImmediate := slices.ContainsFunc(immediate, func(other effect.Effect) bool { return other.Message == e.Message })
		if e.Serious() && !isImmediate {
			e.Message += "; this happens once an apply stores the emptied map instead of null"
			later = append(later, e)
		}
	}
	return later
}

// setNull sets a field to null, and adds the parents that the file omits.
func setNull(resource map[string]any, path []string) {
	last := len(path) - 1
	object.Child(resource, path[:last]...)[path[last]] = nil
}

// droppedNullWarnings returns a warning for each null in a map of values, which client-side apply does not store.
func droppedNullWarnings(values map[string]any, path string) (warnings []string) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		switch value := values[key].(type) {
		case nil:
			warnings = append(warnings, path+"."+key+" is null, which client-side apply drops, so the chart's default applies "+
				"and can drop a PVC that this diff uses; to store null, use server-side apply")
		case map[string]any:
			warnings = append(warnings, droppedNullWarnings(value, path+"."+key)...)
		}
	}
	return warnings
}
