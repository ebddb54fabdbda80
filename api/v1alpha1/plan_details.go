package v1alpha1

// PlanDetail describes one of a plan's messages for programs, which must not depend on its wording.
type PlanDetail struct {
	// List is the field of the plan that has the message.
	List PlanList `json:"list"`

	// Index is the message's position in that list.
	Index int32 `json:"index"`

	// ID is the stable identifier of the kind of message, such as value-required. More may be added.
	ID string `json:"id"`

	// Object is the object that the message is about.
	// +optional
	Object ObjectRef `json:"object,omitzero"`

	// Path is the dotted path of a value, or of a field in the spec.
	// +optional
	Path string `json:"path,omitempty"`

	// Keyword is the schema keyword that a value violates. So far, it is set only for pattern.
	// +optional
	Keyword string `json:"keyword,omitempty"`

	// From and To describe a setting before and after the change. Each is omitted if the setting is off.
	// +optional
	From string `json:"from,omitempty"`
	// +optional
	To string `json:"to,omitempty"`

	// Rule is the ID of a guardrail.
	// +optional
	Rule string `json:"rule,omitempty"`

	// Unchanged marks a warning that the deployed revision has too.
	// +optional
	Unchanged bool `json:"unchanged,omitempty"`

	// Owner is the other addon that controls the object.
	// +optional
	Owner string `json:"owner,omitempty"`

	// Digest is the digest of a chart archive.
	// +optional
	Digest string `json:"digest,omitempty"`

	// Text is the message without its object and path. It is omitted if the message has neither.
	// +optional
	Text string `json:"text,omitempty"`
}

// PlanList names a list of messages in a plan: valuesErrors, violations, warnings or effects.
type PlanList string

// The lists of messages.
const (
	PlanValuesErrors PlanList = "valuesErrors"
	PlanViolations   PlanList = "violations"
	PlanWarnings     PlanList = "warnings"
	PlanEffects      PlanList = "effects"
)

// The IDs of values errors.
const (
	DetailInvalid          = "values-invalid"           // a value has an error that no other ID describes
	DetailRequired         = "value-required"           // a required input is not set
	DetailEmpty            = "value-empty"              // an input must not be empty
	DetailTooComplex       = "validation-too-complex"   // validation against the schema takes too long
	DetailSecretNotFound   = "secret-not-found"         // a Secret in valuesFrom does not exist
	DetailGeneratedMissing = "generated-values-missing" // the Secret with the deployed generated values does not exist
	DetailTemplateFailed   = "template-failed"          // a template fails
	DetailTemplateWithheld = "template-failed-withheld" // a template fails, and its message is omitted because it may quote a value
)

// The IDs of violations and warnings.
const (
	DetailGuardrail   = "guardrail"           // a guardrail refuses the chart or warns about it
	DetailRejected    = "rejected-by-cluster" // the cluster rejects an object
	DetailRepublished = "chart-republished"   // the chart's version now has other content

	DetailDowngrade     = "downgrade"           // the application is older than the deployed one
	DetailKeptDowngrade = "kept-data-downgrade" // the application or the chart is older than that of the kept data

	DetailNeverReady        = "revision-never-ready"       // a rollback restores a revision that was never healthy
	DetailRolledBack        = "revision-rolled-back"       // a rollback restores a revision that an earlier rollback replaced
	DetailWiderThanRevision = "access-wider-than-revision" // a rollback keeps access that is wider than the revision's was
	DetailWiderThanKept     = "access-wider-than-kept"     // the access is wider than that of the kept data
	DetailKeptSecretUnused  = "kept-secret-unused"         // a kept secret input or binding is not set, although the chart declares it

	DetailScaledToZero = "scaled-to-zero" // the addon was scaled to zero by an autoscaler or kubectl scale, and the plan does not start it
	DetailDiffMasked   = "diff-masked"    // a preview's diff masks all old or all new values, because the chart cannot be rendered with placeholder secrets
)

// The IDs of effects.
const (
	DetailRerun       = "job-rerun"            // a Job runs again
	DetailRecreated   = "object-recreated"     // an object that was deleted outside the plan is recreated
	DetailRollout     = "pods-rolled"          // a Deployment's pods are replaced
	DetailPodsStopped = "pods-stopped"         // the old pods stop before the new ones start
	DetailNoDryRun    = "dry-run-unsupported"  // the effect is unknown, because the cluster does not support dry runs
	DetailDataDeleted = "data-deleted"         // data is deleted
	DetailKept        = "object-kept"          // an object is kept instead of deleted
	DetailTakenBack   = "object-taken-back"    // an object that was kept earlier is used again, with its data
	DetailEmptyClaim  = "claim-returns-empty"  // a rollback creates a PVC again that was deleted, without its data
	DetailOverwritten = "secret-overwritten"   // an adopted Secret gets different data
	DetailGenerated   = "value-generated"      // a value is generated
	DetailKeyReplaced = "key-replaced"         // a deployed random key gets another value
	DetailKeyNotKept  = "key-not-kept"         // a random key cannot be kept, so every upgrade replaces it
	DetailUnreachable = "primary-without-pods" // the primary Service selects no pods
	DetailBackupFirst = "backup-first"         // the addon is backed up before the change

	DetailBackupSkipped    = "backup-skipped"          // the change is applied without the backup that it would wait for
	DetailStoppedForBackup = "pods-stopped-for-backup" // the addon has no pods while it is backed up before the change

	DetailRunsFirst     = "job-runs-first"       // a pre-upgrade Job must complete before any serving Deployment changes
	DetailStoppedForJob = "pods-stopped-for-job" // a Deployment has no pods while a pre-upgrade Job uses its PVC

	DetailDatastoreReplaced = "datastore-replaced" // an input is bound to another datastore
	DetailSecretReturns     = "secret-returns"     // a rollback restores an earlier value of a secret input
	DetailBindingReturns    = "binding-returns"    // a rollback restores an earlier binding
	DetailSecretCleared     = "secret-cleared"     // a rollback clears a secret input or a binding
	DetailSecretMissing     = "secret-missing"     // a rollback leaves a secret input or binding of the revision unset
	DetailSecretLeftOut     = "secret-left-out"    // a secret of the target revision or the removed addon was deleted or cleared, or a Secret with a whole values file is not used
	DetailKeptSecretReused  = "kept-secret-reused" // a new addon uses a kept secret input or binding

	DetailAccessWidened  = "access-widened"        // the route admits more users or requests
	DetailRouteChanged   = "route-changed"         // any other change of the route
	DetailAddressRemoved = "address-removed"       // the addon's current address stops working
	DetailIsolated       = "ingress-restricted"    // only zae and the addon's own pods can connect
	DetailCertificate    = "certificate-requested" // a certificate is requested for the addon's host
	DetailRevision       = "revision-recorded"     // the chart or the values change, but no object does
	DetailHistoryTrimmed = "history-trimmed"       // revisions are dropped from the history
)
