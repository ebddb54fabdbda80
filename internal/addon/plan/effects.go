package plan

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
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

// AddChanges adds dry-run results to a plan, with their side effects and those of deleted PVCs.
func AddChanges(p *v1alpha1.Plan, changes []Change, desired manifest.Set) {
	p.Changes.Images = slices.DeleteFunc(p.Changes.Images, func(image v1alpha1.ImageChange) bool {
		return !slices.ContainsFunc(changes, func(ch Change) bool { return ch.mayChange(image) })
	})
	for _, ch := range changes {
		m := v1alpha1.ModifiedObject{Kind: ch.Ref.Kind, Name: ch.Ref.Name, Fields: ch.Fields}
		LimitFields(&m, MaxFields)
		p.Changes.Modified = append(p.Changes.Modified, m)
		recreatesPods := slices.ContainsFunc(desired, func(o manifest.Object) bool { return Ref(o.ID()) == ch.Ref && o.UsesRecreate() })
		if id, text := effectOf(ch, recreatesPods); id != "" {
			AddEffect(p, id, ch.Ref, text)
		}
	}
	addPodEffects(p, changes, desired)
	for _, r := range Data(p.Changes.Removed) {
		AddEffect(p, v1alpha1.DetailDataDeleted, r, "is deleted; its data may be lost, depending on the storage class")
	}
}

// mayChange reports whether the dry run is consistent with an image change. A mutating webhook can make the deployed
// image differ from the rendered one although nothing would change.
func (ch Change) mayChange(image v1alpha1.ImageChange) bool {
	if ch.Ref.Kind != image.Kind || ch.Ref.Name != image.Name {
		return false
	}
	return len(ch.Fields) == 0 || slices.ContainsFunc(ch.Fields, func(field string) bool {
		field = strings.TrimSuffix(strings.TrimPrefix(jobField(field), "spec.template.spec."), ".image")
		return field == "containers["+image.Container+"]" || field == "initContainers["+image.Container+"]"
	})
}

// effectOf returns the side effect of a change, if any.
func effectOf(ch Change, recreatesPods bool) (id, text string) {
	if ch.Refused {
		return "", ""
	}
	template, others := splitTemplateFields(ch.Fields)
	switch {
	case ch.Terminating && ch.Rerun:
		return v1alpha1.DetailRecreated, "runs again: the current Job is being deleted"
	case ch.Terminating:
		return v1alpha1.DetailRecreated, "is being deleted and will be recreated"
	case ch.Rerun && len(template) > 0:
		return v1alpha1.DetailRerun, "runs again: its pod template changes (" + shortList(template) + ")"
	case ch.Rerun && len(others) > 0:
		return v1alpha1.DetailRerun, "runs again: immutable fields change (" + shortList(others) + ")"
	case ch.Rerun:
		return v1alpha1.DetailRerun, "runs again"
	case ch.Unknown && ch.Ref.Kind == "Job":
		return v1alpha1.DetailNoDryRun, "may run again: the cluster does not support dry runs"
	case ch.Unknown && ch.Ref.Kind == "Deployment":
		return v1alpha1.DetailNoDryRun, "may roll its pods: the cluster does not support dry runs"
	case recreatesPods && len(template) > 0:
		return v1alpha1.DetailRollout, "replaces its pods: " + shortList(template)
	case ch.Ref.Kind == "Deployment" && len(template) > 0:
		return v1alpha1.DetailRollout, "rolls its pods: " + shortList(template)
	}
	return "", ""
}

// splitTemplateFields separates pod template fields, in short form, from the rest.
func splitTemplateFields(fields []string) (template, others []string) {
	for _, f := range fields {
		switch {
		case strings.HasPrefix(f, "spec.template."):
			template = append(template, podField(f))
		case f == "spec.template":
			template = append(template, f)
		default:
			others = append(others, f)
		}
	}
	return template, others
}

func shortList(paths []string) string {
	return strings.Join(display.LimitLines(paths, maxEffectFields), ", ")
}

// LimitFields shortens an object's fields to limit entries, the last of which counts the omitted ones.
func LimitFields(m *v1alpha1.ModifiedObject, limit int) {
	if len(m.Fields) > limit {
		omitted := len(m.Fields) - limit + max(int(m.Omitted), 1)
		m.Fields = append(slices.Clone(m.Fields[:limit-1]), display.More(omitted))
		m.Omitted = int32(omitted) // the size of a render is limited
	}
}
