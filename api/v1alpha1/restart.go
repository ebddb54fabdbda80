package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Annotations that restart a component or rerun a Job. Their values are RFC 3339 times. Only a later time has an
// effect, so removing a request or applying an old one again changes nothing.
const (
	// AnnotationRestartPrefix, followed by a Deployment's name, requests a restart on a ZaentrumAddon.
	AnnotationRestartPrefix = "restart.zaentrum.io/"
	// AnnotationRerunPrefix, followed by a Job's name, requests another run on a ZaentrumAddon.
	AnnotationRerunPrefix = "rerun.zaentrum.io/"
	// AnnotationRestartedAt on a pod template is the time of the last request that was applied to it.
	AnnotationRestartedAt = "zaentrum.io/restarted-at"
)

// Annotations with which a restore of only the data has the addon's Jobs bring that data up to date.
const (
	// AnnotationDataRestoredAt on a ZaentrumAddon is like AnnotationRerunPrefix for each of its Jobs, except install hooks and
	// scheduled ones.
	AnnotationDataRestoredAt = "zaentrum.io/data-restored-at"
	// AnnotationAwaitsMigration on a ZaentrumAddon keeps its stopped primary from starting before its pre-upgrade Jobs have
	// completed. The value is the ID of the restore, which removes the annotation when it ends.
	AnnotationAwaitsMigration = "zaentrum.io/awaits-migration"
)

// RequestTime parses the value of a restart or rerun annotation, to the second. It returns the zero time if the value
// is missing or invalid.
func RequestTime(value string) metav1.Time {
	var at metav1.Time
	if at.UnmarshalQueryParameter(value) != nil {
		return metav1.Time{}
	}
	return at.Rfc3339Copy()
}

// RerunPending reports whether another run was requested after the given one.
func (a *ZaentrumAddon) RerunPending(run JobRun) bool {
	requested := RequestTime(a.Annotations[AnnotationRerunPrefix+run.Name])
	return !requested.IsZero() && (run.RerunAt == nil || run.RerunAt.Before(&requested))
}
