package signers

import (
	"errors"
	"fmt"
	"regexp"

	"github.com/sigstore/sigstore-go/pkg/fulcio/certificate"
	"github.com/sigstore/sigstore-go/pkg/root"
	"github.com/sigstore/sigstore-go/pkg/verify"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart/trust"
)

// keyless verifies signatures with short-lived certificates.
type keyless struct {
	verifier   *verify.Verifier
	identities []verify.PolicyOption
}

// newKeyless requires proof from each kind of log that the trusted root lists. A private Sigstore may have only a
// timestamp authority.
func newKeyless(specs []trust.Identity, trustedRoot string) (*keyless, error) {
	if trustedRoot == "" {
		return nil, errors.New("keyless needs trustedRoot, the content of Sigstore's trusted_root.json")
	}
	material, err := root.NewTrustedRootFromJSON([]byte(trustedRoot))
	if err != nil {
		return nil, fmt.Errorf("invalid trustedRoot: %s", displayable(err.Error()))
	}
	required := []verify.VerifierOption{verify.WithObserverTimestamps(1)}
	if len(material.RekorLogs()) > 0 {
		required = append(required, verify.WithTransparencyLog(1))
	}
	if len(material.CTLogs()) > 0 {
		required = append(required, verify.WithSignedCertificateTimestamps(1))
	}
	k := &keyless{}
	if k.verifier, err = verify.NewVerifier(material, required...); err != nil {
		return nil, err
	}
	for i, spec := range specs {
		identity, err := parseIdentity(spec)
		if err != nil {
			return nil, fmt.Errorf("keyless[%d]: %w", i, err)
		}
		k.identities = append(k.identities, verify.WithCertificateIdentity(identity))
	}
	return k, nil
}

func parseIdentity(spec trust.Identity) (verify.CertificateIdentity, error) {
	if spec.Issuer == "" || (spec.Subject == "") == (spec.SubjectRegexp == "") {
		return verify.CertificateIdentity{}, errors.New("set issuer, and either subject or subjectRegexp")
	}
	pattern := spec.SubjectRegexp
	if pattern != "" {
		if _, err := regexp.Compile(pattern); err != nil {
			return verify.CertificateIdentity{}, fmt.Errorf("subjectRegexp: %w", err)
		}
		pattern = "^(?:" + pattern + ")$"
	}
	return verify.NewShortCertificateIdentity(spec.Issuer, "", spec.Subject, pattern)
}

func (k *keyless) verify(s cosignSignature) (v1alpha1.ChartSignature, error) {
	result, err := k.verifier.Verify(s.bundle, verify.NewPolicy(s.artifact(), k.identities...))
	if errors.As(err, new(*verify.ErrNoMatchingCertificateIdentity)) {
		return v1alpha1.ChartSignature{}, untrustedIdentity(s)
	}
	if err != nil {
		return v1alpha1.ChartSignature{}, fmt.Errorf("the keyless signature is invalid: %s", displayable(err.Error()))
	}
	signer := result.Signature.Certificate
	return v1alpha1.ChartSignature{Method: v1alpha1.SignedKeyless, Signer: signer.SubjectAlternativeName, Issuer: signer.Issuer}, nil
}

// untrustedIdentity names the signer of a valid signature, so that an admin can correct the policy.
func untrustedIdentity(s cosignSignature) error {
	content, err := s.bundle.VerificationContent()
	if err != nil {
		return errMalformed
	}
	signer, err := certificate.SummarizeCertificate(content.Certificate())
	if err != nil {
		return errMalformed
	}
	return fmt.Errorf("the signer %s (issuer %s) is not trusted", displayable(signer.SubjectAlternativeName), displayable(signer.Issuer))
}
