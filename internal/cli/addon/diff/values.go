package diff

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// writtenValues returns spec.values of the addon in a file, as values.AsWritten does for a values file.
func writtenValues(data []byte, name string) map[string]any {
	documents, _ := values.Documents(data) // the caller has reported any error
	written := objects(values.DocumentsAsWritten(data))
	all := objects(documents)
	for i, u := range all[:min(len(all), len(written))] {
		if u.GetKind() == v1alpha1.KindZaentrumAddon && u.GetName() == name {
			return values.At[map[string]any](written[i].Object, "spec", "values")
		}
	}
	return nil
}

// valuesWarnings reports what would be refused or corrected if spec.values were a values file. The cluster stores a
// manifest as YAML reads it.
func (f resourceFile) valuesWarnings(planned *apitype.AddonChart) (warnings []string) {
	const prefix = "spec.values: "
	tree, _ := valueflags.Normalize(f.Spec.Values) // decoded JSON is valid
	if values.IsEncrypted(tree) {
		return []string{prefix + "the values are encrypted with SOPS; decrypt the file before it is applied"}
	}
	schema := valueflags.SchemaOf(planned)
	if schema == nil {
		return nil
	}

	in := valuecheck.Input{Values: tree, Written: f.writtenValues}
	for _, problem := range slices.Concat(in.WrongTypes(schema), valuecheck.Check(in, schema, planned.Plan.IgnoredKeys)) {
		warnings = append(warnings, prefix+problem.Message+"; "+problem.Hint)
	}
	return warnings
}
