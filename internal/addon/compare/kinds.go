package compare

import "zaentrum.io/zae/api/v1alpha1"

// The kinds of change that need review. IDs are permanent.
const (
	NotCompared      = v1alpha1.DifferenceNotCompared
	Unverified       = v1alpha1.DifferenceUnverified
	SignerChanged    = v1alpha1.DifferenceSignerChanged
	TagMismatch      = "tag-mismatch"
	VersionNotRaised = "version-not-raised"
	ClaimDeleted     = v1alpha1.DifferenceClaimDeleted
	InputRequired    = v1alpha1.DifferenceInputRequired
	MountChanged     = "mount-changed"
	GeneratedDropped = "generated-value-dropped"
	ImageRepository  = "image-repository-changed"
	ImmutableField   = "immutable-field"
	ReplicasChanged  = "replicas-changed"
	PrimaryChanged   = "primary-changed"
	AccessChanged    = "access-changed"
	Deprecated       = "chart-deprecated"
	InputRemoved     = "input-removed"
	InputChanged     = "input-changed"
	ObjectRemoved    = "object-removed"
	ObjectAdded      = "object-added"
	NewWarning       = v1alpha1.DifferenceNewWarning
	DefaultChanged   = "default-changed"
	FieldChanged     = "field-changed"
)

// The kinds of change that are harmless.
const (
	ImageTag           = "image-tag"
	VersionLabel       = "version-label"
	ChecksumAnnotation = "checksum-annotation"
	JobRenamed         = "job-renamed"
	GeneratedAdded     = "generated-value-added"
	InputCompatible    = "input-compatible"
)

// Held lists the kinds of change that need review, the most serious first.
var Held = []string{
	Unverified, SignerChanged, TagMismatch, NotCompared, VersionNotRaised, ClaimDeleted, InputRequired, MountChanged,
	GeneratedDropped, ImageRepository, ImmutableField, ReplicasChanged, PrimaryChanged, AccessChanged, Deprecated,
	InputRemoved, InputChanged, ObjectRemoved, ObjectAdded, NewWarning, DefaultChanged, FieldChanged,
}

// Harmless lists the only kinds of change that may be installed without review.
var Harmless = []string{ImageTag, VersionLabel, ChecksumAnnotation, JobRenamed, GeneratedAdded, InputCompatible}
