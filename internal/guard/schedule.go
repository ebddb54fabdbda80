package guard

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
)

// validSchedule checks the annotations from which the operator builds a CronJob.
func validSchedule(s *scope, o *object) []hit {
	annotations := o.root.at("metadata", "annotations")
	expression := annotations.at(v1alpha1.AnnotationSchedule)
	zone := annotations.at(v1alpha1.AnnotationTimeZone)
	if expression.raw == nil {
		return zone.hitIf(!zone.blank(), "needs the annotation "+v1alpha1.AnnotationSchedule)
	}
	if o.id.Kind != kindJob {
		return []hit{expression.hit("only a Job can have a schedule")}
	}

	var hits []hit
	check := func(annotation value, validate func(string) error) {
		if s.IsPlaceholder != nil && s.IsPlaceholder(annotation.text()) {
			return
		}
		if err := validate(annotation.text()); err != nil {
			hits = append(hits, annotation.hit("%s", err))
		}
	}
	check(expression, schedule.Validate)
	if !zone.blank() {
		check(zone, schedule.ValidateTimeZone)
	}
	return hits
}
