package apitype

import (
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// Paths of the endpoints for problems and their notifications.
const (
	PathProblems         = "/api/portal/problems"
	PathSilence          = PathProblems + "/silence"
	PathUnsilence        = PathProblems + "/unsilence"
	PathTestNotification = PathProblems + "/test-notification"
)

// HealthProblems is the response to GET /api/portal/problems.
type HealthProblems struct {
	// Sorted by severity, then by ID.
	Problems []HealthProblem `json:"problems"`
	// The same problems in the order in which to show them: those that need action first, and among these the outages.
	Groups []ProblemGroup `json:"groups,omitempty"`
}

// ProblemGroup stands for the problems of one kind and cause, and for those that they cause. Its summary names all of their
// objects, while its ID and object are those of the first.
type ProblemGroup struct {
	HealthProblem
	// The ID of each problem. Every problem is in one group.
	IDs []string `json:"ids"`
}

// HealthProblem is something that needs an admin's attention.
type HealthProblem struct {
	// KIND/NAME, such as addon-degraded/notes. It is the same whenever the problem occurs.
	ID       string        `json:"id"`
	Kind     string        `json:"kind"`
	Severity Severity      `json:"severity"`
	Object   ProblemObject `json:"object"`
	// When the problem began or, if its object does not record that, when the server first found it.
	Since time.Time `json:"since"`
	// One sentence. Apart from the object's name, it quotes nothing.
	Summary string `json:"summary"`
	// The fixed name of the cause, such as CrashLoopBackOff or WrongPassword.
	Reason string `json:"reason,omitempty"`
	// What people cannot do while the problem lasts. It quotes only names.
	Impact string `json:"impact,omitempty"`
	// Whether people cannot use an application, a service or the sign-in now.
	Outage bool `json:"outage,omitempty"`
	// For a service, the addons that are bound to it.
	Affects []string `json:"affects,omitempty"`
	// The ID of the outage that explains this problem. Only that one is sent as a notification.
	CausedBy string `json:"causedBy,omitempty"`
	// The cause, from the object's status. Notifications omit it.
	Detail string   `json:"detail,omitempty"`
	Next   NextStep `json:"next"`
	// Set while the problem is silenced.
	SilencedUntil time.Time `json:"silencedUntil,omitzero"`
}

// NeedsAction reports whether the problem is neither silenced nor only for information.
func (p HealthProblem) NeedsAction() bool {
	return p.Severity != SeverityInfo && p.SilencedUntil.IsZero()
}

// RisksData reports whether a routine restart can turn the problem into a loss of data. Lists show it before others of its
// severity, and with its impact.
func (p HealthProblem) RisksData() bool { return p.Reason == servicesv1.ReasonReplicaNotStreaming }

// Label returns the word that introduces the problem in a list or a message.
func (p HealthProblem) Label() string {
	if p.Outage {
		return "outage"
	}
	return string(p.Severity)
}

// Severity is failure, warning, unknown or info.
type Severity string

// The severities.
const (
	// SeverityFailure makes zae check fail.
	SeverityFailure Severity = "failure"
	SeverityWarning Severity = "warning"
	// SeverityUnknown means that something could not be examined.
	SeverityUnknown Severity = "unknown"
	// SeverityInfo is for a state that is expected to end soon. No notification is sent.
	SeverityInfo Severity = "info"
)

// ProblemObject is what a problem is about.
type ProblemObject struct {
	// One of addon, service, capability, template, registry, host, token and zae.
	Kind string `json:"kind"`
	Name string `json:"name"`
}

// NextStep is what an admin does about a problem.
type NextStep struct {
	Text    string `json:"text"`
	Command string `json:"command"`
	// The view of the settings page that corresponds to the command, if any: status, logs, values, plan or upgrade.
	View string `json:"view,omitempty"`
	// What the command does to the problem's addon, if a client can offer that as a button: rollback or backup.
	Action string `json:"action,omitempty"`
	// Whether the command only prints the status of the problem's object.
	PrintsStatus bool `json:"printsStatus,omitempty"`
}

// MaxSilence limits how long a problem can be silenced.
const MaxSilence = 365 * 24 * time.Hour

// SilenceRequest is the body of POST /api/portal/problems/silence.
type SilenceRequest struct {
	ID string `json:"id"`
	// For how long, at most a year.
	Seconds int64 `json:"seconds,omitempty"`
	// Instead of seconds, for the kind no-backup only: records that the addon needs no backup.
	Forever bool `json:"forever,omitempty"`
}

// UnsilenceRequest is the body of POST /api/portal/problems/unsilence.
type UnsilenceRequest struct {
	ID string `json:"id"`
}

// Silence is the response to a silence or unsilence request.
type Silence struct {
	ID string `json:"id"`
	// Set if the problem is silenced for a time.
	Until time.Time `json:"until,omitzero"`
}

// TestNotification is the response to POST /api/portal/problems/test-notification.
type TestNotification struct {
	// The destinations that accepted the request: webhook, slack, ntfy or heartbeat.
	Delivered []string `json:"delivered"`
}
