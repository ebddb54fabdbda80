package apitype

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// PathAudit is the audit log endpoint.
const PathAudit = "/api/portal/audit"

// Audit is the response to GET /api/portal/audit: a page of entries, newest first.
type Audit struct {
	Entries []AuditEntry `json:"entries"`
	// Pass this as the before parameter to get the next page. Omitted on the last page.
	Next int64 `json:"next,omitempty"`
}

// AuditEntry records one write, or one read of logs.
type AuditEntry struct {
	// Later entries have higher ids.
	ID   int64       `json:"id"`
	Time metav1.Time `json:"time"`
	// The token's sub claim. Together with client, it identifies the caller; user is a display name.
	Subject string `json:"subject"`
	Client  string `json:"client"`
	User    string `json:"user,omitempty"`
	// The OpenAPI operation id.
	Verb string `json:"verb"`
	// The operation in words, such as "install addon".
	Action string `json:"action,omitempty"`
	Addon  string `json:"addon,omitempty"`
	// What the request is about, for people: an addon, a service as KIND/NAME, a user's name, or else the resource.
	Target string `json:"target,omitempty"`
	// One of done, replayed (an idempotent retry), refused (nothing changed), forbidden, dry-run, failed (possibly
	// applied in part) or begun (in progress or interrupted).
	Outcome string `json:"outcome"`
	// Set on a dry run if the next entry is the same request by the same caller, without the dry run.
	Superseded bool `json:"superseded,omitempty"`
	// The error code, if the request failed.
	Code   string `json:"code,omitempty"`
	Status int    `json:"status,omitempty"`
	Trace  string `json:"trace,omitempty"`
	// A one-line description of the changes.
	Summary string `json:"summary,omitempty"`
	AuditChanges
}

// AuditChanges describes the effect of a write, without input values.
type AuditChanges struct {
	// The target if it is not an addon, such as services/postgres/main or capabilities/cert-manager.
	Resource string `json:"resource,omitempty"`
	// The components or Jobs that were restarted or rerun, or whose logs were selected.
	Workloads []string `json:"workloads,omitempty"`
	// Whether the plan for a service deletes data.
	DeletesData bool `json:"deletesData,omitempty"`
	// The state before the write. Omitted if the addon did not exist or was not read.
	Before *AuditState `json:"before,omitempty"`
	After  *AuditState `json:"after,omitempty"`
	// The sorted paths of the inputs or spec fields that were added, removed or changed.
	Changed []string `json:"changed,omitempty"`
	// The sorted paths of the secret inputs that had a stored value, and were stored again. The API server cannot read Secrets, so
	// only the addon's history reports whether their values changed.
	SecretsSetAgain []string `json:"secretsSetAgain,omitempty"`
	// The step of a reviewed change to an addon: proposed (stored and planned, but not deployed), withdrawn or installed.
	// Omitted for any other write.
	Effect string `json:"effect,omitempty"`
	// The application's version in the plan that was installed.
	AppVersion string `json:"appVersion,omitempty"`
	// The revision that the write restores, or plans to restore if it leaves the addon suspended.
	RollbackTo int64 `json:"rollbackTo,omitempty"`
	// Why the server acted, for a write that it made by itself, the backup task that the write affects, or that it skips a backup.
	Note string `json:"note,omitempty"`
}

// The values of AuditChanges.Effect.
const (
	AuditProposed  = "proposed"
	AuditWithdrawn = "withdrawn"
	AuditInstalled = "installed"
)

// AuditState is an addon's state before or after a write.
type AuditState struct {
	// The desired chart. Any query string is removed from its URL.
	Chart     *Chart `json:"chart,omitempty"`
	Suspended bool   `json:"suspended,omitempty"`
	// The desired route, if the spec has one.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// The sorted paths of the plain values.
	Inputs       []string `json:"inputs,omitempty"`
	SecretInputs []string `json:"secretInputs,omitempty"`
	// Whether a deleted addon's values Secrets were kept.
	KeptValues bool `json:"keptValues,omitempty"`
	// Whether a deleted addon's PVCs were kept.
	KeptData bool `json:"keptData,omitempty"`
	// Set for addons registered by address.
	Address string `json:"address,omitempty"`
}
