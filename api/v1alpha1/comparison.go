package v1alpha1

// Comparison is the result of comparing a planned chart with the deployed one.
type Comparison struct {
	// Harmless is true if every difference is known to be harmless, including those that are omitted.
	Harmless bool `json:"harmless"`

	// Differences lists what changes. Those that need review come first, the most serious at the top.
	// +optional
	// +listType=atomic
	Differences []Difference `json:"differences,omitempty"`

	// Omitted is the number of differences that are not listed.
	// +optional
	Omitted int32 `json:"omitted,omitempty"`
}

// Difference is one finding of a Comparison. It never contains a secret value.
type Difference struct {
	// ID is the stable identifier of the kind of change, such as mount-changed.
	ID string `json:"id"`

	// Harmless is true if this kind of change may be installed without review.
	// +optional
	Harmless bool `json:"harmless,omitempty"`

	// Object is the object that changes. The chart and its inputs have kind Chart and no name.
	Object ObjectRef `json:"object"`

	// Path is the object's field, or the dotted path of an input.
	// +optional
	Path string `json:"path,omitempty"`

	// From is the deployed value. It is set only for identifiers, such as an image or a mount path.
	// +optional
	From string `json:"from,omitempty"`

	// To is the planned value, in the same form as From.
	// +optional
	To string `json:"to,omitempty"`

	// Message describes the difference in one line, including its object.
	Message string `json:"message"`
}

// The IDs of the differences that have their own reason for holding an automatic update.
const (
	DifferenceUnverified    = "chart-unverified"
	DifferenceSignerChanged = "signer-changed"
	DifferenceClaimDeleted  = "claim-deleted"
	DifferenceInputRequired = "input-newly-required"
	DifferenceNewWarning    = "new-warning"
	// DifferenceNotCompared means that the deployed revision could not be rendered. This may be temporary.
	DifferenceNotCompared = "not-compared"
)

// The IDs of other differences that need review.
const (
	DifferenceTagMismatch      = "tag-mismatch"
	DifferenceVersionNotRaised = "version-not-raised"
	DifferenceMountChanged     = "mount-changed"
	DifferenceGeneratedDropped = "generated-value-dropped"
	DifferenceImageRepository  = "image-repository-changed"
	DifferenceImmutableField   = "immutable-field"
	DifferenceReplicasChanged  = "replicas-changed"
	DifferencePrimaryChanged   = "primary-changed"
	DifferenceAccessChanged    = "access-changed"
	DifferenceInputRemoved     = "input-removed"
	DifferenceInputChanged     = "input-changed"
	DifferenceObjectRemoved    = "object-removed"
	DifferenceObjectAdded      = "object-added"
	DifferenceDefaultChanged   = "default-changed"
	DifferenceFieldChanged     = "field-changed"
)

// Harmless reports whether the plan may be installed without review. It is false if no comparison was made.
func (p *Plan) Harmless() bool {
	return p != nil && !p.Blocked() && p.Comparison != nil && p.Comparison.Harmless
}

// Held returns the listed differences that need review. The receiver may be nil.
func (c *Comparison) Held() (held []Difference) {
	if c == nil {
		return nil
	}
	for _, d := range c.Differences {
		if !d.Harmless {
			held = append(held, d)
		}
	}
	return held
}
