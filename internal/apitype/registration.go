package apitype

// RegistrationState is whether the manifest of an addon's deployed revision is registered.
type RegistrationState string

// The registration states.
const (
	// RegistrationPending means that the revision has not been tried. It is tried once it is Ready.
	RegistrationPending RegistrationState = "Pending"
	// RegistrationSucceeded means that the revision's manifest was registered, even if a later refresh failed.
	RegistrationSucceeded RegistrationState = "Succeeded"
	// RegistrationFailed means that every attempt for the revision has failed so far.
	RegistrationFailed RegistrationState = "Failed"
)
