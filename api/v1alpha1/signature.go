package v1alpha1

// ChartSignature is the result of checking a chart archive against the trust policy.
type ChartSignature struct {
	// Verified is true if a signer that the policy trusts has signed the archive.
	Verified bool `json:"verified"`

	// Method is cosign-key, keyless or provenance. It is set if the archive is verified.
	// +optional
	Method string `json:"method,omitempty"`

	// Signer is the key's name in the policy, the certificate's identity or the OpenPGP user ID.
	// +optional
	Signer string `json:"signer,omitempty"`

	// Issuer is the OpenID issuer of a keyless signer.
	// +optional
	Issuer string `json:"issuer,omitempty"`

	// Enforced is true if the policy refuses new archives from this location unless they are verified.
	// +optional
	Enforced bool `json:"enforced,omitempty"`

	// Message explains why the archive is not verified.
	// +optional
	Message string `json:"message,omitempty"`
}

// The values of ChartSignature.Method.
const (
	SignedWithKey        = "cosign-key"
	SignedKeyless        = "keyless"
	SignedWithProvenance = "provenance"
)

// ReasonUnverified is the reason of the Planned condition if the trust policy refuses the chart.
const ReasonUnverified = "ChartUnverified"

// String names the signer, or explains why there is none.
func (s ChartSignature) String() string {
	switch {
	case !s.Verified:
		return "not verified: " + s.Message
	case s.Method == SignedKeyless:
		return "signed by " + s.Signer + " (keyless, issuer " + s.Issuer + ")"
	case s.Method == SignedWithKey:
		return "signed by " + s.Signer + " (cosign key)"
	default:
		return "signed by " + s.Signer + " (Helm provenance)"
	}
}

// Refused reports whether the policy forbids deploying the archive. It is false for nil.
func (s *ChartSignature) Refused() bool { return s != nil && s.Enforced && !s.Verified }
