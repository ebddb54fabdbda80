package plan

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// Change describes how installing would change an existing object.
type Change struct {
	Ref         v1alpha1.ObjectRef
	Fields      []string // sorted paths
	Rerun       bool     // a Job that is deleted and recreated
	Terminating bool     // already being deleted, and recreated afterwards
	Unknown     bool     // the cluster does not support a dry run
	Refused     bool     // the cluster rejects the change
}

// MaxFields limits the fields that a plan lists per object.
const MaxFields = 40

const maxEffectFields = 5

// Summarize recognizes these texts in stored plans, so they must not change.
const (
	runsAgain     = "runs again"
	rollsPods     = "rolls its pods"
	deletesData   = "is deleted; its data may be lost, depending on the storage class"
	omittedFormat = "… and %d more"
)

// AddChanges adds dry-run results to a plan, with their side effects and those of deleted PVCs.
func AddChanges(p *v1alpha1.Plan, changes []Change) {
	p.Changes.Images = slices.DeleteFunc(p.Changes.Images, func(image v1alpha1.ImageChange) bool {
		return !slices.ContainsFunc(changes, func(ch Change) bool { return ch.mayChange(image) })
	})
	for _, ch := range changes {
		p.Changes.Modified = append(p.Changes.Modified, v1alpha1.ModifiedObject{
			Kind: ch.Ref.Kind, Name: ch.Ref.Name, Fields: truncate(ch.Fields, MaxFields),
		})
		if effect := effectOf(ch); effect != "" {
			p.Effects = append(p.Effects, ch.Ref.String()+" "+effect)
		}
	}
	for _, r := range Data(p.Changes.Removed) {
		p.Effects = append(p.Effects, r.String()+" "+deletesData)
	}
}

// mayChange reports whether the dry run is consistent with an image change. A mutating webhook can make the deployed
// image differ from the rendered one although nothing would change.
func (ch Change) mayChange(image v1alpha1.ImageChange) bool {
	if ch.Ref.Kind != image.Kind || ch.Ref.Name != image.Name {
		return false
	}
	return len(ch.Fields) == 0 || slices.ContainsFunc(ch.Fields, func(field string) bool {
		field = strings.TrimSuffix(strings.TrimPrefix(field, "spec.template.spec."), ".image")
		return field == "containers["+image.Container+"]" || field == "initContainers["+image.Container+"]"
	})
}

// Generates returns the effect for a newly generated input. The operator reads this text back from stored plans.
func Generates(path string) string { return "generates " + path }

// effectOf returns the side effect of a change, if any.
func effectOf(ch Change) string {
	template, others := splitTemplateFields(ch.Fields)
	switch {
	case ch.Refused:
		return ""
	case ch.Terminating && ch.Rerun:
		return runsAgain + ": the current Job is being deleted"
	case ch.Terminating:
		return "is being deleted and will be recreated"
	case ch.Rerun && len(template) > 0:
		return runsAgain + ": its pod template changes (" + list(template) + ")"
	case ch.Rerun && len(others) > 0:
		return runsAgain + ": immutable fields change (" + list(others) + ")"
	case ch.Rerun:
		return runsAgain
	case ch.Unknown && ch.Ref.Kind == "Job":
		return "may run again: the cluster does not support dry runs"
	case ch.Unknown && ch.Ref.Kind == "Deployment":
		return "may roll its pods: the cluster does not support dry runs"
	case ch.Ref.Kind == "Deployment" && len(template) > 0:
		return rollsPods + ": " + list(template)
	}
	return ""
}

// splitTemplateFields separates pod template fields, in short form, from the rest.
func splitTemplateFields(fields []string) (template, others []string) {
	for _, f := range fields {
		switch {
		case strings.HasPrefix(f, "spec.template."):
			template = append(template, shortField(f))
		case f == "spec.template":
			template = append(template, f)
		default:
			others = append(others, f)
		}
	}
	return template, others
}

func list(paths []string) string {
	return strings.Join(truncate(paths, maxEffectFields), ", ")
}

// truncate shortens list to limit entries, the last of which counts the omitted ones.
func truncate(list []string, limit int) []string {
	if len(list) <= limit {
		return list
	}
	return append(slices.Clone(list[:limit-1]), fmt.Sprintf(omittedFormat, len(list)-limit+1))
}
