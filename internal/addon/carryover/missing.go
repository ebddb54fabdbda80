package carryover

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values/inputs"
)

// Facts are what a review needs to know besides the addon.
type Facts struct {
	// Planned and Deployed describe the two charts. Deployed is nil if there is none, or if it cannot be loaded.
	Planned, Deployed *inputs.Schema
	// IsSet reports whether the planned values, from any source, set a dotted path.
	IsSet func(path string) bool
	// IsDeleted reports whether the Secret or the service behind an earlier source is known to be gone.
	IsDeleted func(v1alpha1.ValuesSource) bool
}

// cause classifies an earlier source that a plan does not use.
type cause int

const (
	causeMissing  cause = iota // the plan could use the secret input or binding
	causeHarmless              // it is not a secret, or the planned chart does not declare its input
	causeDocument              // it is a secret document, whose inputs are unknown
	causeDeleted               // its Secret or service is gone
	causeCleared               // an admin cleared the input, although the deployed chart declares it
)

type unsetSource struct {
	v1alpha1.ValuesSource
	cause cause
}

// unset returns the earlier sources that the planned ones neither use nor replace.
func (f Facts) unset(earlier, planned []v1alpha1.ValuesSource) []unsetSource {
	var found []unsetSource
	for _, source := range earlier {
		if !f.isCovered(source, earlier, planned) {
			found = append(found, unsetSource{source, f.causeOf(source)})
		}
	}
	return found
}

func (f Facts) isCovered(source v1alpha1.ValuesSource, earlier, planned []v1alpha1.ValuesSource) bool {
	if path := source.TargetPath; path != "" {
		return setsPath(planned, path) || f.IsSet(path)
	}

	// A new document replaces an earlier one, as when its name has a hash of its content.
	return slices.ContainsFunc(planned, func(document v1alpha1.ValuesSource) bool {
		sameKind := document.TargetPath == "" && document.Kind == source.Kind
		isNew := !slices.Contains(earlier, document)
		return sameKind && (isNew || sameKey(document, source))
	})
}

func setsPath(sources []v1alpha1.ValuesSource, path string) bool {
	return slices.ContainsFunc(sources, func(source v1alpha1.ValuesSource) bool { return source.TargetPath == path })
}

func (f Facts) causeOf(source v1alpha1.ValuesSource) cause {
	if !isSecret(source) {
		return causeHarmless
	}
	if source.TargetPath == "" {
		return causeDocument
	}

	planned := declarationOf(f.Planned, source.TargetPath)
	switch {
	case planned == undeclared:
		return causeHarmless
	case f.IsDeleted(source):
		return causeDeleted
	case f.Deployed != nil && declarationOf(f.Deployed, source.TargetPath) >= planned:
		return causeCleared
	}
	return causeMissing
}

// declaration ranks the evidence that a chart reads an input.
type declaration int

const (
	undeclared declaration = iota
	allowed                // the chart has no schema, or accepts any key there, as a wrapper does for its subchart
	declared               // the schema or values.yaml has it
)

func declarationOf(schema *inputs.Schema, path string) declaration {
	keys := strings.Split(path, ".")
	if schema.InDefaults(keys) {
		return declared
	}

	switch schema.PathKind(keys) {
	case inputs.PathUndeclared:
		return undeclared
	case inputs.PathAllowed:
		return allowed
	default:
		return declared
	}
}
