package compare

import "zaentrum.io/zae/api/v1alpha1"

// The kinds of change that need review. IDs are permanent.
const (
	NotCompared      = v1alpha1.DifferenceNotCompared
	Unverified       = v1alpha1.DifferenceUnverified
	SignerChanged    = v1alpha1.DifferenceSignerChanged
	TagMismatch      = v1alpha1.DifferenceTagMismatch
	VersionNotRaised = v1alpha1.DifferenceVersionNotRaised
	ClaimDeleted     = v1alpha1.DifferenceClaimDeleted
	InputRequired    = v1alpha1.DifferenceInputRequired
	MountChanged     = v1alpha1.DifferenceMountChanged
	GeneratedDropped = v1alpha1.DifferenceGeneratedDropped
	ImageRepository  = v1alpha1.DifferenceImageRepository
	ImmutableField   = v1alpha1.DifferenceImmutableField
	ReplicasChanged  = v1alpha1.DifferenceReplicasChanged
	PrimaryChanged   = v1alpha1.DifferencePrimaryChanged
	AccessChanged    = v1alpha1.DifferenceAccessChanged
	Deprecated       = "chart-deprecated"
	InputRemoved     = v1alpha1.DifferenceInputRemoved
	InputChanged     = v1alpha1.DifferenceInputChanged
	ObjectRemoved    = v1alpha1.DifferenceObjectRemoved
	ObjectAdded      = v1alpha1.DifferenceObjectAdded
	NewWarning       = v1alpha1.DifferenceNewWarning
	DefaultChanged   = v1alpha1.DifferenceDefaultChanged
	FieldChanged     = v1alpha1.DifferenceFieldChanged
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
