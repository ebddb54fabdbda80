package v1alpha1

// Annotations on a ZaentrumAddon for automatic updates. They are not part of the spec, so changing them neither plans the
// addon again nor ends an atomic install.
const (
	// AnnotationAutoUpdate opts the addon in. It holds the policy as JSON: range, window, minAgeSeconds and
	// timeoutSeconds.
	AnnotationAutoUpdate = "zaentrum.io/auto-update"
	// AnnotationAutoUpdateStatus holds the last outcome and the planned versions as JSON. Only the API server writes it.
	AnnotationAutoUpdateStatus = "zaentrum.io/auto-update-status"
)

// DiffWarningPrefix starts each warning in a preview's plan that concerns only its diff, not the change itself.
const DiffWarningPrefix = "the diff masks "
