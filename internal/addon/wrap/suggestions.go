package wrap

import (
	"fmt"
	"maps"
	"slices"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/display"
)

// A wrapped addon chart suggests who may open it. zae reads only the wrapper's annotations, so they must repeat that.

// signInAnnotations describe how the application signs users in and out. They are not part of the route.
var signInAnnotations = []string{
	v1alpha1.ChartAnnotationUserHeader,
	v1alpha1.ChartAnnotationSignOutPath,
	v1alpha1.ChartAnnotationRedirectFetches,
	v1alpha1.ChartAnnotationClientHelp,
}

func (u Upstream) isAddon() bool {
	return u.Annotations[v1alpha1.ChartAnnotationAddon] == "true"
}

// suggestions returns the annotations of an addon chart that concern access, except for the mode: a wrapper is isolated.
func (u Upstream) suggestions() map[string]string {
	if !u.isAddon() {
		return nil
	}
	suggested := map[string]string{}
	for key, value := range u.Annotations {
		concernsAccess := route.Annotations[key].Suggests() || slices.Contains(signInAnnotations, key) || restricts(key, value)
		if concernsAccess && key != v1alpha1.ChartAnnotationMode {
			suggested[key] = value
		}
	}
	return suggested
}

// restricts reports whether omitting an annotation would admit more people. A misspelled restriction makes the admin choose
// the access, and without the user header, a client could send it.
func restricts(key, value string) bool {
	annotation := map[string]string{key: value}
	isMisspelled := slices.ContainsFunc(route.UnknownAnnotations(annotation), func(unknown route.UnknownAnnotation) bool {
		return route.Annotations[unknown.Nearest] == route.Restriction
	})
	return isMisspelled || route.Restricts(annotation) || route.ForbidsPassThrough(annotation) || key == v1alpha1.ChartAnnotationUserHeader
}

// copySuggestions adds the chart's suggestions to a new wrapper.
func (w *wrapper) copySuggestions() error {
	suggested := w.Upstream.suggestions()
	return w.files.editMetadata(w.Upstream.Name, func(root, _ *yaml.Node) error {
		for _, key := range slices.Sorted(maps.Keys(suggested)) {
			ensureField(root, "annotations", key).SetString(suggested[key])
		}
		return nil
	})
}

// addRestrictions adds the chart's restrictions that an existing wrapper lacks. If the author has chosen otherwise, it
// only reports them.
func (w *wrapper) addRestrictions() error {
	suggested := w.Upstream.suggestions()
	return w.files.editMetadata(w.Upstream.Name, func(root, _ *yaml.Node) error {
		own := annotationsOf(root)
		for _, key := range slices.Sorted(maps.Keys(suggested)) {
			value := suggested[key]
			if !restricts(key, value) || own[key] == value {
				continue
			}

			restriction := fmt.Sprintf("%s has the annotation %s: %q", w.Upstream.Name, display.Name(key), value)
			if overrides(own, key) {
				w.notes = append(w.notes, restriction+", but the wrapper's "+chartFile+" overrides it")
				continue
			}
			ensureField(root, "annotations", key).SetString(value)
			w.notes = append(w.notes, restriction+", which was added to "+chartFile+"; check the access of an installed addon")
		}
		return nil
	})
}

// overrides reports whether a wrapper's annotations decide what key would.
func overrides(own map[string]string, key string) bool {
	if own[key] != "" || route.ParseMode(own[v1alpha1.ChartAnnotationMode]) == v1alpha1.RouteShared {
		return true
	}
	choosesUsers := key == v1alpha1.ChartAnnotationAccess || key == v1alpha1.ChartAnnotationRoles
	return choosesUsers && (own[v1alpha1.ChartAnnotationAccess] != "" || own[v1alpha1.ChartAnnotationRoles] != "")
}

func annotationsOf(root *yaml.Node) map[string]string {
	annotations := map[string]string{}
	entries := field(root, "annotations").Content
	for i := 0; i+1 < len(entries); i += 2 {
		annotations[entries[i].Value] = entries[i+1].Value
	}
	return annotations
}
