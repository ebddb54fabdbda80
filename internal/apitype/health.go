package apitype

// Readiness is the JSON response to GET /readyz. The status is 200 if ready, otherwise 503.
type Readiness struct {
	Ready bool `json:"ready"`
	// The database, cluster and issuer checks. Only the database affects readiness.
	Checks map[string]Check `json:"checks"`
	// Active settings that are meant for development only.
	Development []string `json:"development,omitempty"`
}

// Check is the health of one of portal-api's dependencies.
type Check struct {
	OK   bool   `json:"ok"`
	Note string `json:"note,omitempty"`
}

// PathCheck is the diagnostics endpoint.
const PathCheck = "/api/portal/check"

// Checks is the response to GET /api/portal/check. It starts with charts, operator, registry.
type Checks struct {
	Checks []PartCheck `json:"checks"`
	// The problems that the checks summarize.
	Problems []HealthProblem `json:"problems,omitempty"`
	// The same problems, grouped for display.
	Groups []ProblemGroup `json:"groups,omitempty"`
}

// PartCheck is the result of checking one component.
type PartCheck struct {
	// The component, such as charts, operator, registry or network.
	Name string `json:"name"`
	// The host, for registry checks.
	About string     `json:"about,omitempty"`
	State CheckState `json:"state"`
	// Whether the problem in the note is an outage.
	Outage bool `json:"outage,omitempty"`
	// An explanation of the result.
	Note string `json:"note"`
}

// CheckState is the result of a check.
type CheckState string

// The states of a check.
const (
	CheckOK      CheckState = "ok"
	CheckWarning CheckState = "warning"
	CheckFailed  CheckState = "failed"
	CheckUnknown CheckState = "unknown"
)
