// Package signers verifies cosign signatures and Helm provenance files for a trust policy. It is separate from package
// trust so that only the code that reads a policy links Sigstore.
package signers

import (
	"errors"
	"fmt"

	"github.com/ProtonMail/go-crypto/openpgp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart/trust"
)

var (
	errMalformed  = errors.New("the signature is malformed")
	errOtherChart = errors.New("the signature is for other content")
	errUntrusted  = errors.New("the signature does not match a trusted key")
)

// ParsePolicy reads a trust policy in YAML, with its keys.
func ParsePolicy(data []byte) (*trust.Policy, error) { return trust.Parse(data, newVerifier) }

// signerSet holds the parsed signers of one rule.
type signerSet struct {
	keys    []key
	keyless *keyless // nil without identities
	keyring openpgp.EntityList
}

func newVerifier(spec trust.Signers, trustedRoot string) (_ trust.Verifier, err error) {
	set := &signerSet{}
	for i, spec := range spec.Keys {
		key, err := parseKey(spec)
		if err != nil {
			return nil, fmt.Errorf("keys[%d]: %w", i, err)
		}
		set.keys = append(set.keys, key)
	}
	for i, text := range spec.Keyrings {
		entities, err := parseKeyring(text)
		if err != nil {
			return nil, fmt.Errorf("keyrings[%d]: %w", i, err)
		}
		set.keyring = append(set.keyring, entities...)
	}
	if len(spec.Keyless) > 0 {
		if set.keyless, err = newKeyless(spec.Keyless, trustedRoot); err != nil {
			return nil, err
		}
	}
	return set.verify, nil
}

func (r *signerSet) verify(s trust.Signature) (signer v1alpha1.ChartSignature, err error) {
	if s.Format == trust.Provenance {
		signer, err = r.verifyProvenance(s)
	} else {
		signer, err = r.verifyCosign(s)
	}
	signer.Signer, signer.Issuer = displayable(signer.Signer), displayable(signer.Issuer)
	return signer, err
}

const maxDisplayed = 300 // characters

// displayable shortens text from a signature, and replaces its control characters.
func displayable(text string) string {
	return display.TruncateRunes(display.Replace(text, display.IsInvisible, ' '), maxDisplayed)
}
