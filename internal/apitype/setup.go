package apitype

// States of a setup checklist and of its sections.
const (
	SetupReady      = "ready"
	SetupDegraded   = "degraded"
	SetupNeedsSetup = "needs-setup"
	// SetupUnknown means that the addon reported no valid state.
	SetupUnknown = "unknown"
)

// Setup is the response to GET /api/portal/addons/{name}/setup: the steps needed before the addon can be used.
type Setup struct {
	Name string `json:"name"`
	// The overall state reported by the addon: ready, degraded, needs-setup or unknown.
	State string `json:"state"`
	// Why the state is unknown.
	Note string `json:"note,omitempty"`
	// The sections declared in the manifest, in order. If it declares none, those that the addon reports.
	Sections []SetupSection `json:"sections"`
}

// SetupSection is one entry of the checklist.
type SetupSection struct {
	Key         string `json:"key"`
	Title       string `json:"title"`
	Description string `json:"description,omitempty"`
	Required    bool   `json:"required"`
	// The page for completing this section, as a path on the portal's origin.
	Target string `json:"target"`
	State  string `json:"state"`
	// Plain text from the addon, at most 300 characters.
	Summary string `json:"summary,omitempty"`
}
