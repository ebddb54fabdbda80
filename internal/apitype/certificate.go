package apitype

// CertificateStatus is the state of the certificate for an isolated addon's host.
type CertificateStatus struct {
	// Whether the host has a valid certificate.
	Ready bool `json:"ready"`
	// Issued, or the state of a request or renewal: Pending, Blocked or Failed.
	Reason  string `json:"reason"`
	Message string `json:"message"`
}
