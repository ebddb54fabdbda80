package trust

import (
	"errors"

	"zaentrum.io/zae/api/v1alpha1"
)

// Format is the encoding of a signature.
type Format string

// The formats.
const (
	// Bundle is a Sigstore bundle, which cosign 3 stores as an OCI referrer.
	Bundle Format = "bundle"
	// SimpleSigning is a payload with the signature in its layer's annotations, which cosign 2 stores under a tag.
	SimpleSigning Format = "simple-signing"
	// Provenance is the file that helm package --sign writes.
	Provenance Format = "provenance"
)

// Signature is an unverified signature from a registry. The fetcher caches it as JSON.
type Signature struct {
	Format Format `json:"format"`
	// Digest is what the signature must cover: the archive for Provenance, or else a manifest that lists the archive.
	// The caller computes it.
	Digest      string            `json:"digest"`
	Data        []byte            `json:"data"`
	Annotations map[string]string `json:"annotations,omitempty"`
}

// ErrAttestation means that a bundle makes a statement about the chart, such as a scan result, and does not endorse it.
var ErrAttestation = errors.New("the bundle is an attestation, not a signature")

// Verifier returns the signer of a signature that it trusts.
type Verifier func(Signature) (v1alpha1.ChartSignature, error)

// VerifierFactory returns a Verifier that trusts the signers of one rule.
type VerifierFactory func(signers Signers, trustedRoot string) (Verifier, error)

// Verify returns the signer if the rule trusts s. The error is safe to display.
func (r *Rule) Verify(s Signature) (signer v1alpha1.ChartSignature, err error) {
	if signer, err = r.verify(s); err != nil {
		return v1alpha1.ChartSignature{}, err
	}
	signer.Verified, signer.Enforced = true, r.Enforce
	return signer, nil
}
