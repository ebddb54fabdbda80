// Package signtest is a fake of cosign sign and helm package --sign, for fast tests. The end-to-end tests run the real
// programs.
package signtest

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/armor"
	"github.com/ProtonMail/go-crypto/openpgp/clearsign"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/chart/trust/signers"
)

// Signer has a cosign key and an OpenPGP key.
type Signer struct {
	Name string
	// PublicKey is in PEM, and Keyring is armored.
	PublicKey, Keyring string

	tb     testing.TB
	key    *ecdsa.PrivateKey
	entity *openpgp.Entity
}

// New generates a signer.
func New(tb testing.TB, name string) *Signer {
	tb.Helper()
	s := &Signer{Name: name, tb: tb}
	var err error
	s.key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	s.must(err)
	der, err := x509.MarshalPKIXPublicKey(s.key.Public())
	s.must(err)
	s.PublicKey = string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}))

	s.entity, err = openpgp.NewEntity(name, "", "", &packet.Config{Algorithm: packet.PubKeyAlgoEdDSA})
	s.must(err)
	var keyring strings.Builder
	w, err := armor.Encode(&keyring, openpgp.PublicKeyType, nil)
	s.must(err)
	s.must(s.entity.Serialize(w))
	s.must(w.Close())
	s.Keyring = keyring.String() + "\n"
	return s
}

func (s *Signer) must(err error) {
	s.tb.Helper()
	if err != nil {
		s.tb.Fatal(err)
	}
}

// Policy trusts the signer's keys for the addons at a location.
func (s *Signer) Policy(match, mode string) *trust.Policy {
	s.tb.Helper()
	policy, err := signers.ParsePolicy(fmt.Appendf(nil, "rules: [{match: %q, mode: %s, keys: [{name: %s, publicKey: %q}], keyrings: [%q]}]",
		match, mode, s.Name, s.PublicKey, s.Keyring))
	s.must(err)
	return policy
}

// Payload returns the simple signing payload for a manifest.
func Payload(digest string) []byte {
	return fmt.Appendf(nil, `{"critical":{"identity":{"docker-reference":"example"},"image":{"docker-manifest-digest":%q},`+
		`"type":"cosign container image signature"},"optional":null}`, digest)
}

// SignPredicate is the predicate type of a signature.
const SignPredicate = "https://sigstore.dev/cosign/sign/v1"

// Statement returns an in-toto statement about a manifest.
func Statement(digest, predicateType string) []byte {
	return fmt.Appendf(nil, `{"_type":"https://in-toto.io/Statement/v1","subject":[{"digest":{"sha256":%q}}],"predicateType":%q,"predicate":{}}`,
		strings.TrimPrefix(digest, "sha256:"), predicateType)
}

// Sign returns a signature of a digest.
func (s *Signer) Sign(format trust.Format, digest string) trust.Signature {
	s.tb.Helper()
	signature := trust.Signature{Format: format, Digest: digest}
	switch format {
	case trust.Bundle:
		return s.Attest(digest, SignPredicate)
	case trust.SimpleSigning:
		signature.Data = Payload(digest)
		signature.Annotations = map[string]string{"dev.cosignproject.cosign/signature": s.sign(signature.Data)}
	case trust.Provenance:
		var text bytes.Buffer
		w, err := clearsign.Encode(&text, s.entity.PrivateKey, nil)
		s.must(err)
		_, err = fmt.Fprintf(w, "name: example\n\n...\nfiles:\n  example.tgz: %s\n", digest)
		s.must(err)
		s.must(w.Close())
		signature.Data = text.Bytes()
	}
	return signature
}

const bundleType = "application/vnd.dev.sigstore.bundle.v0.3+json"

// Attest returns a bundle with a statement of any type.
func (s *Signer) Attest(digest, predicateType string) trust.Signature {
	s.tb.Helper()
	const payloadType = "application/vnd.in-toto+json"
	statement := Statement(digest, predicateType)
	signature := s.sign(fmt.Appendf(nil, "DSSEv1 %d %s %d %s", len(payloadType), payloadType, len(statement), statement))
	data, err := json.Marshal(map[string]any{
		"mediaType":            bundleType,
		"verificationMaterial": map[string]any{"publicKey": map[string]any{"hint": s.Name}},
		"dsseEnvelope":         map[string]any{"payload": statement, "payloadType": payloadType, "signatures": []any{map[string]any{"sig": signature}}},
	})
	s.must(err)
	return trust.Signature{Format: trust.Bundle, Digest: digest, Data: data}
}

func (s *Signer) sign(message []byte) string {
	sum := sha256.Sum256(message)
	signature, err := ecdsa.SignASN1(rand.Reader, s.key, sum[:])
	s.must(err)
	return base64.StdEncoding.EncodeToString(signature)
}

// SignChart signs what a tag in a loopback registry points to, and returns the signature. ref has no scheme.
func (s *Signer) SignChart(format trust.Format, ref string) trust.Signature {
	s.tb.Helper()
	_, manifest := s.head(ref)
	signature := s.Sign(format, manifest.Digest.String())
	s.Attach(ref, signature)
	return signature
}

// Attach stores any cosign signature where cosign would store one for ref.
func (s *Signer) Attach(ref string, signature trust.Signature) {
	s.tb.Helper()
	repo, subject := s.head(ref)
	mediaType := types.MediaType(bundleType)
	if signature.Format == trust.SimpleSigning {
		mediaType = "application/vnd.dev.cosign.simplesigning.v1+json"
	}
	image, err := mutate.Append(mutate.MediaType(empty.Image, types.OCIManifestSchema1),
		mutate.Addendum{Layer: static.NewLayer(signature.Data, mediaType), Annotations: signature.Annotations})
	s.must(err)
	var target name.Reference = repo.Tag("sha256-" + subject.Digest.Hex + ".sig")
	if signature.Format == trust.Bundle {
		image = mutate.Subject(image, subject).(v1.Image)
		digest, err := image.Digest()
		s.must(err)
		target = repo.Digest(digest.String())
	}
	s.must(remote.Write(target, image, s.options()...))
}

func (s *Signer) head(ref string) (name.Repository, v1.Descriptor) {
	s.tb.Helper()
	tag, err := name.NewTag(ref, name.Insecure)
	s.must(err)
	manifest, err := remote.Head(tag, s.options()...)
	s.must(err)
	return tag.Repository, *manifest
}

func (s *Signer) options() []remote.Option {
	return []remote.Option{remote.WithContext(s.tb.Context()), remote.WithTransport(&http.Transport{DisableKeepAlives: true})}
}
