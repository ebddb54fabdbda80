package template

import (
	"reflect"
	"slices"
	"strings"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/values"
)

const (
	masked = "(masked)"
	// maxValue limits a printed value, in characters.
	maxValue = 120
)

// version is an instance before or after an edit. Its objects are indexed by unversioned ID.
type version struct {
	template.Result
	objects map[manifest.ID]map[string]any
	// decoys are the objects with other secrets and random values. A value is printed only if its decoy has it too.
	decoys map[manifest.ID]map[string]any
}

func newVersion(result template.Result, decoy manifest.Set) version {
	return version{result, template.StoredByID(result.Objects), template.StoredByID(decoy)}
}

// describeChanges returns the described fields of the changes, by unversioned ID.
func describeChanges(changes []templatesv1.Change, before, after version) map[manifest.ID][]string {
	out := map[manifest.ID][]string{}
	for _, c := range changes {
		if len(c.Fields) > 0 {
			out[changeID(c)] = describeFields(changeID(c), c.Fields, before, after)
		}
	}
	return out
}

// describeFields returns "path old → new" for each changed field of an object. Only values that the template renders are
// printed, so without a render from before the edit, the old ones are masked.
func describeFields(id manifest.ID, fields []string, before, after version) []string {
	desired := after.objects[id]
	current, rendered := before.objects[id]
	currentDecoy := before.decoys[id]
	if !rendered {
		current = outline(desired)
		currentDecoy = current
	}

	changes := apply.ChangedValues(current, desired)
	decoyChanges := apply.ChangedValues(currentDecoy, after.decoys[id])

	var out []string
	for _, path := range fields {
		name := addonplan.SummarizeFields([]string{path}, 0)[0]
		change, found := changes[path]
		if !found { // the path is redacted, or is that of a live list
			out = append(out, name)
			continue
		}

		secret := holdsSecrets(current, path) || holdsSecrets(desired, path)
		format := func(value, decoy any) string {
			if value == nil {
				return "(none)"
			}
			if secret || !reflect.DeepEqual(value, decoy) || containsSecret(value, before.Result, after.Result) {
				return masked
			}
			return formatValue(value)
		}

		from := masked
		if rendered {
			from = format(change.From, decoyChanges[path].From)
		}

		to := format(change.To, decoyChanges[path].To)
		if removed, added, isList := changedItems(change); isList && from != masked && to != masked {
			out = append(out, describeItems(name, removed, added)...)
			continue
		}

		out = append(out, name+" "+describeValues(from, to))
	}

	return out
}

// holdsSecrets reports whether a field is the data of a Secret, or belongs to an instance with sensitive parameters.
func holdsSecrets(tree map[string]any, path string) bool {
	if object.IsSecret(tree) {
		return strings.HasPrefix(path, "data")
	}
	_, sensitive := values.Get(tree, []string{"metadata", "annotations", templatesv1.AnnotationSensitiveParameters})
	return sensitive && strings.HasPrefix(path, "spec.parameters")
}

// outline returns the nested maps of a tree without their other values.
func outline(tree map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range tree {
		if fields := object.Map(value); fields != nil {
			out[key] = outline(fields)
		}
	}
	return out
}

// containsSecret finds the secrets that a decoy does not alter, such as numbers and keys.
func containsSecret(value any, results ...template.Result) bool {
	texts := append(values.Strings([]any{value}), formatValue(value))
	return !slices.Equal(redactAll(texts, results...), texts)
}

// redactAll masks the secret parameters of the results.
func redactAll(texts []string, results ...template.Result) []string {
	texts = slices.Clone(texts)
	for i := range texts {
		for _, result := range results {
			texts[i] = result.Parameters.Redact(texts[i])
		}
	}
	return texts
}

// formatValue returns a single word as it is, and anything else as JSON.
func formatValue(value any) string {
	if text, _ := value.(string); text != "" && !strings.ContainsAny(text, " \t\r\n") {
		return text
	}
	return display.JSON(value)
}

// describeValues cuts long values so that their first difference is visible.
func describeValues(from, to string) string {
	if from == masked && to == masked {
		return "changed " + masked
	}
	from, to = display.Excerpts(from, to, maxValue)
	return from + " → " + to
}
