package compare

import "zaentrum.io/zae/api/v1alpha1"

// The kinds of change that need review. IDs are permanent.
// Each one means that the new version:
//
//   - chart-unverified: Fails the trust policy, even in warn mode. Or no rule covers it, but one covers the deployed
//     chart.
//   - signer-changed: Has another signer. The Git tag at the end of a keyless identity may differ.
//   - tag-mismatch: Has another version in Chart.yaml than in its OCI tag, apart from a v prefix and _ for +.
//   - not-compared: Was not compared, because the deployed revision cannot be fetched or rendered.
//   - version-not-raised: Has no higher version, or is a different chart.
//   - claim-deleted: No longer renders a PVC, whether that PVC is deleted or kept.
//   - input-newly-required: Requires an input that is not set.
//   - mount-changed: No longer mounts a PVC at the same mountPath and subPath, or is a different chart that takes a PVC over.
//   - generated-value-dropped: Stops using a stored generated value, as when its input is renamed.
//   - image-repository-changed: Runs an image from another repository, in a container, an init container or a Job.
//   - immutable-field: Changes a field that Kubernetes does not allow to change.
//   - replicas-changed: Has another number of replicas, such as zero.
//   - primary-changed: Names another primary Service.
//   - access-changed: Suggests another mode, access, roles or public paths, or the plan changes them.
//   - chart-deprecated: Is newly deprecated.
//   - input-removed: Removes an input, or a key of values.yaml that the addon sets.
//   - input-changed: Changes whether an input is secret, its generator, or the service, extensions or locale that it asks
//     for.
//   - object-removed, object-added: Renders other objects.
//   - new-warning: Has a guardrail warning that the same object did not have, or excludes the cluster's Kubernetes
//     version.
//   - default-changed: Changes a default that the addon uses, which may be the cause of another change that needs review.
//   - field-changed: Changes any other field, including one that zae does not know, or has a zaentrum.io/ annotation that
//     is too long to compare.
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
