package signers

import (
	"bytes"
	"crypto"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"slices"
	"time"

	"github.com/sigstore/sigstore-go/pkg/bundle"
	"github.com/sigstore/sigstore-go/pkg/root"
	"github.com/sigstore/sigstore-go/pkg/verify"
	"github.com/sigstore/sigstore/pkg/signature"
	"github.com/sigstore/sigstore/pkg/signature/options"

	"zaentrum.io/zae/internal/chart/trust"
)

// key is a cosign public key.
type key struct {
	name string
	// verifiers has an entry for each algorithm that cosign can use with the key.
	verifiers []*verify.Verifier
}

func parseKey(spec trust.Key) (key, error) {
	if spec.Name == "" {
		return key{}, errors.New("name is missing")
	}

	block, rest := pem.Decode([]byte(spec.PublicKey))
	if block == nil || block.Type != "PUBLIC KEY" || len(bytes.TrimSpace(rest)) > 0 {
		return key{}, errors.New("publicKey must be one PEM public key, as in cosign.pub")
	}

	public, err := x509.ParsePKIXPublicKey(block.Bytes)
	if err != nil {
		return key{}, errors.New("publicKey is not a valid public key")
	}

	withSHA256, err := signature.LoadVerifier(public, crypto.SHA256)
	if err != nil {
		return key{}, errors.New("publicKey must be an ECDSA, RSA or Ed25519 key")
	}

	algorithms := []signature.Verifier{withSHA256}
	if preferred, err := signature.LoadDefaultVerifier(public, options.WithED25519ph()); err == nil {
		algorithms = append(algorithms, preferred)
	}

	for _, hash := range []crypto.Hash{crypto.SHA384, crypto.SHA512} { // key management services use these with large keys
		if algorithm, err := signature.LoadVerifier(public, hash); err == nil {
			algorithms = append(algorithms, algorithm)
		}
	}

	k := key{name: spec.Name}
	for _, algorithm := range algorithms {
		material := root.NewTrustedPublicKeyMaterial(func(string) (root.TimeConstrainedVerifier, error) {
			return root.NewExpiringKey(algorithm, time.Time{}, time.Time{}), nil
		})
		// A key does not expire, so its signatures need neither a timestamp nor a transparency log.
		verifier, err := verify.NewVerifier(material, verify.WithNoObserverTimestamps())
		if err != nil {
			return key{}, err
		}
		k.verifiers = append(k.verifiers, verifier)
	}

	return k, nil
}

func (k key) signed(s cosignSignature) bool {
	return slices.ContainsFunc(k.verifiers, func(verifier *verify.Verifier) bool {
		_, err := verifier.Verify(withoutCertificate{s.bundle}, verify.NewPolicy(s.artifact(), verify.WithKey()))
		return err == nil
	})
}

// withoutCertificate makes the verifier use the trusted key, even if the bundle has a certificate for it.
type withoutCertificate struct{ *bundle.Bundle }

func (withoutCertificate) VerificationContent() (verify.VerificationContent, error) {
	return &bundle.PublicKey{}, nil
}
