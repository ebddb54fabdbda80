package v1alpha1

// ConditionCertificateReady reports whether an isolated addon has a valid certificate. It is absent unless zae requests
// one for each addon.
const ConditionCertificateReady = "CertificateReady"

// The reasons of ConditionCertificateReady. While the condition is true, all but the first describe a renewal.
const (
	ReasonCertificateIssued  = "Issued"
	ReasonCertificatePending = "Pending"
	// ReasonCertificateBlocked means that the request continues by itself once its cause is corrected.
	ReasonCertificateBlocked = "Blocked"
	// ReasonCertificateFailed means that the request was refused. cert-manager repeats it after an hour or more.
	ReasonCertificateFailed = "Failed"
)
