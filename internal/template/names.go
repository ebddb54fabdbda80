package template

const (
	// LabelStrict selects the objects that the webhook protects.
	LabelStrict = "templates.zaentrum.io/strict"
	// ReasonApplyFailed is the reason of a failure if the cluster refuses an object.
	ReasonApplyFailed = "ApplyFailed"
)
