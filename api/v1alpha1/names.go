package v1alpha1

// Kinds of this group.
const (
	KindZaentrumAddon = "ZaentrumAddon"
	KindZaentrum      = "Zaentrum"
)

// FieldManager is the server-side apply field manager of every object an addon owns.
const FieldManager = "zaentrum-addon"

// Labels the operator sets on every object it applies.
const (
	// LabelAddon names the addon that an object, pod or values object belongs to.
	LabelAddon = "zaentrum.io/addon"
	// LabelComponent holds a Deployment's name, on the Deployment and its pods.
	LabelComponent = "zaentrum.io/component"
	// LabelKeep set to "true" marks a values Secret that is never garbage collected.
	LabelKeep = "zaentrum.io/keep"
	// LabelVPN set to "true" by a chart on a pod template restricts the pods' egress to the cluster.
	LabelVPN = "zaentrum.io/vpn"

	LabelManagedBy = "app.kubernetes.io/managed-by"
	LabelInstance  = "app.kubernetes.io/instance"
	LabelPartOf    = "app.kubernetes.io/part-of"

	// ManagedBy is the value of LabelManagedBy on everything the operator applies.
	ManagedBy = "zaentrum-operator"
)

// Annotations on objects.
const (
	// AnnotationKeepValues with the value "true" on a ZaentrumAddon keeps its values Secrets and
	// generated values when it is deleted.
	AnnotationKeepValues = "zaentrum.io/keep-values"
	// AnnotationKeepData with the value "true" on a ZaentrumAddon keeps its PVCs when it is deleted, and implies
	// AnnotationKeepValues. It also keeps a PVC that the chart no longer renders, which a confirmed plan would otherwise
	// delete. With the value "false", such a PVC is deleted without a confirmation.
	AnnotationKeepData = "zaentrum.io/keep-data"
	// AnnotationOwner on an addon's PVC replaces the owner reference, so that garbage collection never deletes data. The
	// value is <addon UID>/<PVC name>, or OwnerKept.
	AnnotationOwner = "zaentrum.io/owner"
	// AnnotationKept with the value "true" marks a PVC that a removed addon kept, until a healthy revision uses it. A
	// revision that drops such a PVC keeps it again instead of deleting it.
	AnnotationKept = "zaentrum.io/kept"
	// AnnotationKeptInputs on a kept values Secret is a JSON list of the secret inputs that the deployed revision read
	// from it.
	AnnotationKeptInputs = "zaentrum.io/kept-inputs"
	// AnnotationReplan on a ZaentrumAddon requests a new plan for an unchanged spec. The plan repeats its value.
	AnnotationReplan = "zaentrum.io/replan"
	// AnnotationValuesChecksum on pod templates is the SHA-256 of the merged values.
	AnnotationValuesChecksum = "zaentrum.io/values-checksum"
	// AnnotationVariables on a pod template has the version of its variables from each ConfigMap and Secret. On those
	// objects, it has that version for each Deployment. No version is derived from their data.
	AnnotationVariables = "zaentrum.io/variables"
	// AnnotationApplied on an applied object is the digest of what was applied, without Secret data.
	AnnotationApplied = "zaentrum.io/applied"
	// AnnotationRun on a Job is a digest of its inputs. The Job runs again when the digest changes.
	AnnotationRun = "zaentrum.io/run"
	// AnnotationUnreferencedSince on a values Secret is the RFC 3339 time at which it lost its last reference.
	AnnotationUnreferencedSince = "zaentrum.io/unreferenced-since"
	// AnnotationTraceparent on a ZaentrumAddon is the W3C traceparent of the last spec change.
	// AnnotationTracedGeneration names the generation that the trace belongs to; if absent, the trace applies to every
	// generation.
	AnnotationTraceparent      = "zaentrum.io/traceparent"
	AnnotationTracedGeneration = "zaentrum.io/traced-generation"
	// AnnotationRequest on a ZaentrumAddon identifies the last idempotent request that changed it, as
	// <request>.<generation>.
	AnnotationRequest = "zaentrum.io/request"
	// AnnotationAdopt on a ZaentrumAddon lets it take over ownerless objects that its chart renders. The value is
	// AdoptRestored, or AdoptHelmPrefix followed by a release name.
	AnnotationAdopt = "zaentrum.io/adopt"
)

// OwnerKept is the value of AnnotationOwner on a PVC that a removed addon kept.
const OwnerKept = "kept"

// Values of AnnotationAdopt.
const (
	// AdoptRestored selects objects that carry the addon's labels, such as those restored from a backup.
	AdoptRestored = "restored"
	// AdoptHelmPrefix, followed by a release name, selects the objects of that Helm release.
	AdoptHelmPrefix = "helm:"
)

// Annotations in Chart.yaml.
const (
	ChartAnnotationAddon       = "zaentrum.io/addon"
	ChartAnnotationPrimary     = "zaentrum.io/primary"
	ChartAnnotationTitle       = "zaentrum.io/title"
	ChartAnnotationDescription = "zaentrum.io/description"
	ChartAnnotationIcon        = "zaentrum.io/icon"
	ChartAnnotationCategory    = "zaentrum.io/category"
	// ChartAnnotationAnyUser set to "true" declares that the chart's pods work with any user and group.
	ChartAnnotationAnyUser = "zaentrum.io/any-user"
	// ChartAnnotationSignOutPath is the path of the application's own sign-out, which then also ends zae's session.
	ChartAnnotationSignOutPath = "zaentrum.io/sign-out-path"
	// ChartAnnotationImageInputs is the path above the inputs repository and tag of the application's image, if it is not "image".
	ChartAnnotationImageInputs = "zaentrum.io/image-inputs"
	// ChartAnnotationIncludeFiles lists files, separated by commas, that are packaged although they look private.
	ChartAnnotationIncludeFiles = "zaentrum.io/include-files"
)

// FinalizerValues is the finalizer that lets values Secrets outlive their addon.
const FinalizerValues = "zaentrum.io/addon-values"

// FinalizerData is the finalizer of an addon with PVCs. The operator deletes or keeps them before it removes it.
const FinalizerData = "zaentrum.io/addon-data"

const (
	// ReservedPrefix is the name prefix of values objects. Charts may not use it.
	ReservedPrefix = "zaentrum-addon-"
	// PlatformKey is the top-level values key that only the operator sets.
	PlatformKey = "zaentrum"
	// MaxNameLength is the maximum length of an addon name.
	MaxNameLength = 40
)

// ValuesObjectPrefix returns the name prefix of an addon's values objects.
func ValuesObjectPrefix(addon string) string { return ReservedPrefix + addon + "-" }

// ValuesSecretPrefix returns the name prefix of the values Secrets that the API creates.
func ValuesSecretPrefix(addon string) string { return ValuesObjectPrefix(addon) + "values-" }

// VPNPolicyName is the name of the NetworkPolicy for an addon's pods with LabelVPN.
func VPNPolicyName(addon string) string { return ValuesObjectPrefix(addon) + "vpn" }

// GeneratedSecretName is the name of the Secret with an addon's generated values.
func GeneratedSecretName(addon string) string { return ValuesObjectPrefix(addon) + "generated" }

// RestoreFieldManager writes the spec of a restored addon. The history shows it as the revision's author.
const RestoreFieldManager = "zae-restore"
