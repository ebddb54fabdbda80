package v1alpha1

// Reasons of ConditionReady while continuing could give the consumers less data than they had. status.dataLossID has the
// value of spec.acceptDataLoss that continues anyway.
const (
	// ReasonDatastoreLost means that a published datastore was deleted or replaced outside zae.
	ReasonDatastoreLost = "DatastoreLost"
	// ReasonNewerArchive means that the backup destination has later data of the service than it would start with.
	ReasonNewerArchive = "NewerArchive"
	// ReasonArchiveUnreadable means that the controller cannot read an archive that it has to check.
	ReasonArchiveUnreadable = "ArchiveUnreadable"
)

// AcceptUnverified is the value of spec.acceptDataLoss that creates a database although its archives cannot be checked.
const AcceptUnverified = "unverified"

// Database identifies a PostgreSQL database, and holds what it takes to recover it.
type Database struct {
	Name  string `json:"name"`
	Owner string `json:"owner"`
	// SystemID is the server's system identifier, which a restore preserves.
	SystemID string `json:"systemID,omitempty"`
	Locale   `json:",inline"`
	// Parameters are the overridden settings that recovery must not lower, such as max_connections.
	Parameters map[string]string `json:"parameters,omitempty"`
	// Image is set if managed.overrides selects the image.
	Image string `json:"image,omitempty"`
}

// Locale determines how a database stores, compares and sorts text.
type Locale struct {
	Encoding string `json:"encoding,omitempty"`
	Collate  string `json:"collate,omitempty"`
	CType    string `json:"ctype,omitempty"`
	// Provider is icu or builtin. It is empty for libc.
	Provider string `json:"provider,omitempty"`
	// ProviderLocale is the locale of that provider, such as de-DE.
	ProviderLocale string `json:"providerLocale,omitempty"`
	ICURules       string `json:"icuRules,omitempty"`
}
