package watch

import "zaentrum.io/zae/internal/apitype"

// Registered reports whether the manifest of the deployed revision is registered. A server that does not report the
// registration state cannot distinguish revisions, so there any registration counts.
func Registered(doc *apitype.AddonChart) bool {
	if doc.RegistrationState == "" {
		return doc.Registered
	}
	return doc.RegistrationState == apitype.RegistrationSucceeded
}

// RegistrationError returns the last registration error, unless it belongs to an earlier revision.
func RegistrationError(doc *apitype.AddonChart) string {
	if doc.RegistrationState == apitype.RegistrationPending {
		return ""
	}
	return doc.RegistrationError
}
