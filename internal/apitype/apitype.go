// Package apitype defines the JSON types shared by portal-api, the Go client and zae -o json.
//
// Type and field names are part of the released API, and their comments become descriptions in docs/openapi.yaml.
package apitype

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/values/inputs"
)

// Paths of the API.
const (
	PathAddonCharts = "/api/portal/addon-charts"
	PathAddons      = "/api/portal/addons"
	PathSetup       = "/api/portal/addons/{name}/setup"
	PathDiscovery   = "/api/portal/cli/discovery"
	// PathOpenAPI is served with .json and with .yaml.
	PathOpenAPI = "/api/portal/openapi"
	// PathApps is also the proxy's prefix: PathApps/<key>/….
	PathApps = "/api/portal/apps"
	// PathSettingsPage is the prefix of the settings page. It is not an API endpoint.
	PathSettingsPage = "/portal/settings/addons"
	// PathHomePage is the part of the settings page that shows every user their tiles.
	PathHomePage = PathSettingsPage + "/home"
)

// Idempotency headers.
const (
	// HeaderIdempotencyKey identifies a write, so that retries apply it only once.
	HeaderIdempotencyKey = "Idempotency-Key"
	// HeaderReplayed is "true" on a response replayed from an earlier request with the same key.
	HeaderReplayed = "Idempotent-Replayed"
)

// A request with HeaderShapes set to ShapesNative gets this package's types even from serve-api --compat=platform.
const (
	HeaderShapes = "Zae-Shapes"
	ShapesNative = "native"
)

// Availability is the response to GET /api/portal/addon-charts.
type Availability struct {
	Available bool `json:"available"`
	// Why chart addons are unavailable. Omitted if they are available.
	Note string `json:"note,omitempty"`
	// The domain under which isolated addons are served. Omitted if the installation has none.
	AppsDomain string `json:"appsDomain,omitempty"`
	// The optional parts of the API that the server supports: shared-route, preview-archive and carry-over.
	Features []string `json:"features,omitempty"`
}

// The features in Availability.
const (
	// FeatureSharedRoute means that the server stores a shared route even without a domain for applications.
	FeatureSharedRoute = "shared-route"
	// FeaturePreviewArchive means that the server accepts PreviewRequest.Archive.
	FeaturePreviewArchive = "preview-archive"
	// FeatureCarryOver means that the server accepts PreviewRequest.Inherit, and keepSecrets for a rollback. AddonChart.Features
	// lists it too.
	FeatureCarryOver = "carry-over"
)

// Supports reports whether the server has a feature. The receiver may be nil.
func (a *Availability) Supports(feature string) bool {
	return a != nil && slices.Contains(a.Features, feature)
}

// SecretRef references the Secret key that holds a secret input.
type SecretRef struct {
	Name string `json:"name"`
	// Defaults to the input's dotted path.
	Key string `json:"key,omitempty"`
}

// CreateRequest is the body of POST /api/portal/addon-charts.
type CreateRequest struct {
	// Defaults to a name derived from the chart reference.
	Name string `json:"name,omitempty"`
	// An oci:// reference, the https:// URL of an archive or, with repo, a chart name.
	Chart string `json:"chart"`
	// A chart repository: an https:// URL that serves index.yaml, or an oci:// prefix.
	Repo string `json:"repo,omitempty"`
	// An exact version or a semver range. Defaults to the latest stable version. The exact version is stored.
	Version string `json:"version,omitempty"`
	Digest  string `json:"digest,omitempty"`
	// Replaces the addon's plain values.
	Values map[string]any `json:"values,omitempty"`
	// Secret inputs by dotted path. They are added to those already set.
	SecretValues map[string]string    `json:"secretValues,omitempty"`
	SecretRefs   map[string]SecretRef `json:"secretRefs,omitempty"`
	// How the addon is served. If omitted, an existing addon keeps its route and a new one is shared.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// Sets the zaentrum.io/adopt annotation, which lets the addon take over existing objects: restored or helm:RELEASE.
	Adopt string `json:"adopt,omitempty"`
	// Creates a temporary addon, which is not backed up and leaves nothing behind. It is refused for an existing addon
	// that is not temporary. If omitted, a temporary addon stays temporary.
	Temporary bool `json:"temporary,omitempty"`
	// Applies this change without the backup that it would wait for. The plan then has the effect backup-skipped.
	SkipBackup bool `json:"skipBackup,omitempty"`
	// If set, the request fails unless the addon is at this generation. Use 0 to require that it does not exist.
	Generation *int64 `json:"generation,omitempty"`
}

// PatchRequest is the body of PATCH /api/portal/addon-charts/{name}. Omitted fields are left unchanged.
type PatchRequest struct {
	Chart *string `json:"chart,omitempty"`
	// A chart repository. If set, chart is the name of a chart in this repository, and defaults to the name of the
	// current chart.
	Repo string `json:"repo,omitempty"`
	// An exact version or a semver range; * is the latest stable version. The exact version is stored.
	Version *string `json:"version,omitempty"`
	Digest  *string `json:"digest,omitempty"`
	// Replaces the plain values. An empty object resets them to the chart's defaults.
	Values       *map[string]any      `json:"values,omitempty"`
	SecretValues map[string]string    `json:"secretValues,omitempty"`
	SecretRefs   map[string]SecretRef `json:"secretRefs,omitempty"`
	ClearSecrets []string             `json:"clearSecrets,omitempty"`
	// Replaces the plain values with those of this revision. It cannot be combined with values.
	ValuesRevision int64 `json:"valuesRevision,omitempty"`
	// Marks the patch as a rollback to this revision; getRollback sets it. The patch must have the revision's digest and
	// suspend the addon. Installing the plan removes the digest, unless the revision had one in its spec.
	RollbackTo int64 `json:"rollbackTo,omitempty"`
	// Replaces all valuesFrom entries, including the secret inputs. secretValues, secretRefs and clearSecrets apply to the
	// result.
	ValuesFrom *[]v1alpha1.ValuesSource `json:"valuesFrom,omitempty"`
	Suspend    *bool                    `json:"suspend,omitempty"`
	// Replaces the route.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// Makes the addon shared. It removes the route, or sets the mode Shared if an isolated route is deployed.
	ClearRoute bool `json:"clearRoute,omitempty"`
	// If true, an addon that was suspended with suspendAddon stays suspended even if suspend is false.
	KeepSuspended bool `json:"keepSuspended,omitempty"`
	// Sets the zaentrum.io/adopt annotation and suspends the addon for planning. An empty string removes it.
	Adopt *string `json:"adopt,omitempty"`
	// Applies this change without the backup that it would wait for. The plan then has the effect backup-skipped. Any later
	// patch must repeat it.
	SkipBackup bool `json:"skipBackup,omitempty"`
	// If set, the request fails unless the addon is at this generation.
	Generation *int64 `json:"generation,omitempty"`
}

// InstallRequest is the optional body of POST /api/portal/addon-charts/{name}/install, discard, suspend and resume.
type InstallRequest struct {
	// If set, the request fails unless the addon is at this generation.
	Generation *int64 `json:"generation,omitempty"`
	// For install only. If set, the server rolls back unless the addon becomes healthy, or removes the addon if this is its
	// first install.
	Atomic *AtomicOptions `json:"atomic,omitempty"`
}

// Chart is an addon's desired chart.
type Chart struct {
	Ref     string `json:"ref"`
	Version string `json:"version,omitempty"`
	Digest  string `json:"digest,omitempty"`
}

// WriteAnswer is the response to a create, patch or install. The plan reflects the write once the addon's
// observedGeneration reaches the returned generation.
type WriteAnswer struct {
	Name               string `json:"name"`
	Generation         int64  `json:"generation"`
	ObservedGeneration int64  `json:"observedGeneration"`
	Chart              Chart  `json:"chart"`
}

// AddonChart is the response to GET /api/portal/addon-charts/{name}.
type AddonChart struct {
	Name      string `json:"name"`
	Chart     Chart  `json:"chart"`
	Suspended bool   `json:"suspended"`
	// Whether the addon is being deleted. If so, writes fail with 409.
	Deleting bool           `json:"deleting,omitempty"`
	Phase    v1alpha1.Phase `json:"phase"`
	Message  string         `json:"message,omitempty"`
	// Whether the message only says that all components are ready.
	MessageRoutine     bool                 `json:"messageRoutine,omitempty"`
	Generation         int64                `json:"generation"`
	ObservedGeneration int64                `json:"observedGeneration"`
	Plan               *v1alpha1.Plan       `json:"plan,omitempty"`
	Components         []v1alpha1.Component `json:"components"`
	// The last run of each Job, sorted by name.
	Jobs []v1alpha1.JobRun `json:"jobs"`
	// The Jobs that run on a schedule, sorted by name. They are not in jobs, and do not affect the phase.
	Schedules        []v1alpha1.ScheduledJob `json:"schedules,omitempty"`
	LastAppliedChart *v1alpha1.AppliedChart  `json:"lastAppliedChart,omitempty"`
	Values           map[string]any          `json:"values"`
	// Whether values is empty because the caller is a viewer.
	ValuesHidden bool `json:"valuesHidden,omitempty"`
	// The planned chart's inputs, in schema order. Omitted if the chart has no usable schema.
	Inputs []Input `json:"inputs,omitzero"`
	// The schema objects that group the inputs, in schema order, parents first.
	Groups []inputs.Group `json:"groups,omitzero"`
	// The sorted paths of the secret inputs that are set.
	SecretKeys []string `json:"secretKeys"`
	// The source of each secret input, by path.
	SecretRefs        map[string]SecretRef `json:"secretRefs"`
	Registered        bool                 `json:"registered"`
	RegistrationError string               `json:"registrationError,omitempty"`
	// Whether the manifest of the deployed revision is registered: Pending, Succeeded or Failed. Registered is also true
	// while the manifest of an earlier revision is in use.
	RegistrationState RegistrationState `json:"registrationState,omitempty"`
	// The deployed chart's version. Omitted until the addon is installed.
	DeployedVersion string `json:"deployedVersion,omitempty"`
	// The deployed application's version: the tag of its image if the chart has the input image.tag, or else the chart's appVersion.
	AppVersion string `json:"appVersion,omitempty"`
	// The chart version in the spec or, for an archive URL, the chart version in the plan.
	DesiredVersion string `json:"desiredVersion,omitempty"`
	// Whether no revision has been healthy yet. If so, preview a change of chart with inherit.
	NeverHealthy bool `json:"neverHealthy,omitempty"`
	// Set if the addon is installed and suspended, and its spec differs from the deployed revision.
	Pending *PendingChange `json:"pending,omitempty"`
	// The tool whose next apply can revert changes made elsewhere, such as Flux, Argo CD, Helm, kubectl or the
	// name of another field manager.
	ManagedBy string `json:"managedBy,omitempty"`
	// Whether the addon is temporary: it is not backed up, and any deletion deletes its data and its own services.
	Temporary bool `json:"temporary,omitempty"`
	// A digest of the plan's content. Equal digests mean that a stored plan matches a previewed one.
	PlanDigest string `json:"planDigest,omitempty"`
	// The plan's changes and problems, prepared for display.
	PlanSummary *plan.Summary `json:"planSummary,omitempty"`
	// Set by the client if the server is the platform, whose plans do not list modified objects.
	PlanIncomplete bool `json:"-"`
	// The index.yaml repository that the archive URL came from. If set, a patch needs only a version.
	Repo string `json:"repo,omitempty"`
	// The zaentrum.io/adopt annotation.
	Adopt string `json:"adopt,omitempty"`
	// The objects that the chart no longer renders, PVCs first. They are deleted once the deployed revision is healthy,
	// except for those in protectedClaims.
	PendingPrune []v1alpha1.ObjectRef `json:"pendingPrune,omitempty"`
	// The PVCs that the addon runs without: those in pendingPrune that no confirmed plan deletes, and the kept data of its
	// name that it has not taken back.
	ProtectedClaims []v1alpha1.ObjectRef `json:"protectedClaims,omitempty"`
	// Names those PVCs, and how to use them again or delete them.
	ProtectedClaimsNote string `json:"protectedClaimsNote,omitempty"`
	// Whether a refused plan is being computed again, because its change was submitted again.
	Replanning bool `json:"replanning,omitempty"`
	// All valuesFrom entries, in order, including the secret inputs.
	ValuesFrom []v1alpha1.ValuesSource `json:"valuesFrom,omitempty"`
	// Whether the addon was suspended with suspendAddon, rather than only to plan a change.
	KeepSuspended bool `json:"keepSuspended,omitempty"`
	// The atomic install that wrote the current generation, if any.
	Atomic *AtomicStatus `json:"atomic,omitempty"`
	// The optional request fields that this server accepts: atomic, restore, rollback, usage and carry-over.
	Features []string `json:"features,omitempty"`
	// Omitted unless automatic updates are on.
	AutoUpdate *AutoUpdate `json:"autoUpdate,omitempty"`
	// What changed in the planned version. Set only if an older version is deployed.
	ReleaseNotes []ReleaseNote `json:"releaseNotes,omitempty"`
	// The desired route. It includes what the spec inherits from the deployed route. Omitted if there is none, which means shared.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// True if the desired route is only planned, and restricts no user until it is installed.
	RouteUnconfirmed bool `json:"routeUnconfirmed,omitempty"`
	// The deployed route. Omitted if none is deployed.
	DeployedRoute *v1alpha1.RouteStatus `json:"deployedRoute,omitempty"`
	// Where users open the addon: a URL, or a path on the portal's origin. Omitted until it is registered with a tile.
	URL string `json:"url,omitempty"`
	// Whether the registered manifest has a setup checklist.
	HasSetup bool `json:"hasSetup,omitempty"`
	// Set if pods cannot reach the addon's OpenID Connect issuer.
	IssuerWarning string `json:"issuerWarning,omitempty"`
	// Set if other pods can connect to an isolated addon, because the cluster does not enforce its NetworkPolicy.
	NetworkWarning string `json:"networkWarning,omitempty"`
	// Why that enforcement has not been verified.
	NetworkUnverified string `json:"networkUnverified,omitempty"`
	// Omitted unless zae requests a certificate for this addon.
	Certificate *CertificateStatus `json:"certificate,omitempty"`
	// Omitted unless the installation has a backup repository.
	Backups *v1alpha1.AddonBackups `json:"backups,omitempty"`
	// Set if the addon has or plans data, and the installation has no backup repository.
	BackupWarning string `json:"backupWarning,omitempty"`
	// What the addon's volumes and containers use. Only getAddonChart returns it, on request.
	Usage []Usage `json:"usage,omitempty"`
	// The problems of the addon's rollout and of its bound services. They are returned together with usage.
	Problems []HealthProblem `json:"problems,omitempty"`
	// WaitingForBackup or BackupFailed while a change of chart version waits for a backup. The message has the details.
	BackupWait string `json:"backupWait,omitempty"`
	// What the addon is doing or waiting for, the most significant first.
	Operations []operation.Operation `json:"operations,omitempty"`
}

// EventStreamType is the media type of event streams.
const EventStreamType = "text/event-stream"

// Event names.
const (
	// EventAddons carries the current Addons list.
	EventAddons = "addons"
	// EventAddon carries the current AddonChart.
	EventAddon = "addon"
	// EventDeleted carries a Deleted, and closes the stream.
	EventDeleted = "deleted"
	// EventEnd carries a StreamEnd, and closes the stream.
	EventEnd = "end"
)

// Deleted is the data of the event sent when an addon is deleted.
type Deleted struct {
	Name string `json:"name"`
}

// StreamEnd is the data of the event sent when the server closes a stream. To resume, reconnect with Last-Event-ID.
type StreamEnd struct {
	Reason EndReason `json:"reason"`
}

// EndReason is why the server closed a stream.
type EndReason string

// Reasons for closing a stream.
const (
	// EndShutdown means that this replica is stopping.
	EndShutdown EndReason = "shutdown"
	// EndExpired means that the token expired.
	EndExpired EndReason = "expired"
	// EndSlow means that the client did not keep up.
	EndSlow EndReason = "slow"
)

// Input is a configurable value of the planned chart.
type Input struct {
	inputs.Input
	// The zero-based position in the chart's schema.
	Order int `json:"order"`
	// Where the value comes from. Omitted if the plan does not record it.
	State v1alpha1.InputState `json:"state,omitempty"`
	// The default from the chart's values. Omitted if it is missing or long, and for secret and generated inputs.
	ChartValue any `json:"chartValue,omitempty"`
}

// PlanCurrent reports whether the plan is for the current generation.
func (a *AddonChart) PlanCurrent() bool {
	return a.Generation > 0 && a.ObservedGeneration >= a.Generation
}

// Summary returns PlanSummary, or computes it if the server sent none. It is empty without a plan.
func (a *AddonChart) Summary() *plan.Summary {
	if a.PlanSummary != nil {
		return a.PlanSummary
	}
	return cmp.Or(plan.Summarize(a.Plan), &plan.Summary{})
}

// ValuesSecrets is the response to GET /api/portal/addon-charts/{name}/values-secrets.
type ValuesSecrets struct {
	Name string `json:"name"`
	// The Secrets that secretRefs may reference, sorted by name. Limited to the 32 newest.
	Secrets []ValuesSecret `json:"secrets"`
}

// ValuesSecret describes one of an addon's values Secrets, without its data.
type ValuesSecret struct {
	Name string `json:"name"`
	// The known keys, sorted. Keys are dotted input paths.
	Keys []string `json:"keys"`
	// The creation time. Omitted until the operator has seen the Secret.
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// Whether the Secret outlives the addon. It may come from an earlier addon with the same name.
	Kept bool `json:"kept"`
	// Whether the Secret holds generated values, which the addon uses automatically.
	Generated bool `json:"generated"`
	// The sorted paths of the inputs that are read from the Secret.
	Referenced []string `json:"referenced"`
	// Whether the operator has seen the Secret. If not, it may not exist.
	Seen bool `json:"seen"`
}

// DeleteAnswer is the response to deleting an addon.
type DeleteAnswer struct {
	Name string `json:"name"`
	// Whether a ZaentrumAddon existed and is now being deleted.
	Resource   bool `json:"resource"`
	KeptValues bool `json:"keptValues"`
	// Whether the addon's PVCs are kept.
	KeptData bool `json:"keptData,omitempty"`
	// The services, as KIND/NAME, that were created for a temporary addon of this name and are now being deleted.
	DeletedServices []string `json:"deletedServices,omitempty"`
	// The registration rows that were removed, as kind/key.
	Removed []string `json:"removed"`
}

// Addons is the response to GET /api/portal/addons.
type Addons struct {
	Addons []Addon `json:"addons"`
	// What a partial list lacks, and why.
	Warning string `json:"warning,omitempty"`
}

// Addon is an entry in the addon list.
type Addon struct {
	Name  string `json:"name"`
	Title string `json:"title,omitempty"`
	// The name of the icon on its first tile, or else of its chart's icon.
	Icon string `json:"icon,omitempty"`
	// Set for chart addons.
	Chart *AddonListChart `json:"chart,omitempty"`
	// Set for addons registered by address.
	Address string         `json:"address,omitempty"`
	Phase   v1alpha1.Phase `json:"phase,omitempty"`
	// Why the phase is PlanFailed, Degraded or Failed, or which fields of the resource cannot be decoded.
	Message           string               `json:"message,omitempty"`
	Suspended         bool                 `json:"suspended"`
	Registered        bool                 `json:"registered"`
	RegistrationError string               `json:"registrationError,omitempty"`
	Components        []v1alpha1.Component `json:"components"`
	// When the addon was last installed, or when it was created if it was never installed. For an addon registered by
	// address, when it was last registered.
	ChangedAt *metav1.Time `json:"changedAt,omitempty"`
	// The author of the newest revision, as in the history.
	ChangedBy string `json:"changedBy,omitempty"`
	// What the newest revision changed, as in the history, but without the paths of large values.
	Changes []string `json:"changes,omitempty"`
	// The deployed chart's version. Omitted until the addon is installed.
	DeployedVersion string `json:"deployedVersion,omitempty"`
	// The deployed application's version: the tag of its image if the chart has the input image.tag, or else the chart's appVersion.
	AppVersion string `json:"appVersion,omitempty"`
	// The chart version in the spec or, for an archive URL, the chart version in the plan.
	DesiredVersion string `json:"desiredVersion,omitempty"`
	// Set if the addon is installed and suspended, and its spec differs from the deployed revision.
	Pending *PendingChange `json:"pending,omitempty"`
	// The tool whose next apply can revert changes made elsewhere, such as Flux, Argo CD, Helm, kubectl or the
	// name of another field manager.
	ManagedBy string `json:"managedBy,omitempty"`
	// Whether the addon is temporary: it is not backed up, and any deletion deletes its data and its own services.
	Temporary bool `json:"temporary,omitempty"`
	// Who can open the addon now, in words. Omitted until it is installed.
	Access string `json:"access,omitempty"`
	// A newer version, as of the server's last check.
	Update *Update `json:"update,omitempty"`
	// Omitted unless automatic updates are on.
	AutoUpdate *AutoUpdate `json:"autoUpdate,omitempty"`
	// Where users open the addon: a URL, or a path on the portal's origin. Omitted until it is registered with a tile.
	URL string `json:"url,omitempty"`
	// Whether the registered manifest has a setup checklist.
	HasSetup bool `json:"hasSetup,omitempty"`
	// Omitted unless the installation has a backup repository.
	Backups *v1alpha1.AddonBackups `json:"backups,omitempty"`
}

// AddonListChart is the chart of an entry in the addon list.
type AddonListChart struct {
	Ref     string `json:"ref"`
	Version string `json:"version,omitempty"`
	Digest  string `json:"digest,omitempty"`
	// The deployed chart.
	LastApplied *v1alpha1.AppliedChart `json:"lastApplied,omitempty"`
}

// Discovery is the response to GET /api/portal/cli/discovery.
type Discovery struct {
	CapabilityVersion int            `json:"capabilityVersion"`
	Auth              *DiscoveryAuth `json:"auth,omitempty"`
	// The manifests of registered addons.
	Services []map[string]any `json:"services"`
}

// DiscoveryAuth holds the CLI's sign-in settings.
type DiscoveryAuth struct {
	Issuer   string `json:"issuer"`
	ClientID string `json:"clientId"`
	// The scopes to request, separated by spaces. If empty, clients use "openid profile".
	Scope string `json:"scope,omitempty"`
	// Selects the bearer token: the access token if empty or access-token, the ID token for id-token, and ID_TOKEN~ACCESS_TOKEN for userinfo.
	ClaimsFrom string `json:"claimsFrom,omitempty"`
	// The loopback redirect URI for browser sign-in. If empty, the CLI uses http://127.0.0.1/callback on any port.
	RedirectURI string `json:"redirectUri,omitempty"`
}

// ProblemType is the media type of errors (RFC 9457).
const ProblemType = "application/problem+json"

// Problem is the body of every error.
type Problem struct {
	Type   string `json:"type"` // about:blank
	Title  string `json:"title"`
	Status int    `json:"status"`
	Detail string `json:"detail,omitempty"`
	// The same as detail. Set only by serve-api --compat=platform.
	Message string `json:"message,omitempty"`
	// A stable, machine-readable error code.
	Code string `json:"code"`
	// Whether the server lacks the endpoint, rather than the object. Set only if code is "not-found".
	UnknownEndpoint bool `json:"unknownEndpoint,omitempty"`
	// How to fix the problem.
	Hint string `json:"hint,omitempty"`
	// The paths of the request's fields to correct, if they are known.
	Fields []string `json:"fields,omitempty"`
	// What is wrong with each of fields, by its path. If it is omitted, detail applies to them.
	FieldMessages map[string]string `json:"fieldMessages,omitempty"`
	// Why the feature is unavailable. Set only if code is "unavailable".
	Note string `json:"note,omitempty"`
	// The request's trace id, which also appears in the server log.
	Trace string `json:"trace,omitempty"`
}
