package variables

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/kube/apply"
)

const sourceField = "metadata.annotations[" + v1alpha1.AnnotationVariables + "]"

// OmitAnnotations removes the annotations from the changes that a plan lists, except where one is the only reason for a rollout.
func OmitAnnotations(changes []apply.Change) (visible []apply.Change) {
	rollsPods := func(field string) bool {
		return field != plan.VariablesField && strings.HasPrefix(field, "spec.template.")
	}
	for _, change := range changes {
		rollsAnyway := slices.ContainsFunc(change.Fields, rollsPods)
		fields := slices.DeleteFunc(slices.Clone(change.Fields), func(field string) bool {
			return field == sourceField || (field == plan.VariablesField && rollsAnyway)
		})
		if len(fields) == 0 && len(change.Fields) > 0 {
			continue
		}
		change.Fields = fields
		visible = append(visible, change)
	}
	return visible
}
