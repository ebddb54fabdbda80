package trust_test

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/test/signtest"
)

var (
	digestA, digestB = "sha256:" + strings.Repeat("a", 64), "sha256:" + strings.Repeat("b", 64)
	formats          = []trust.Format{trust.Bundle, trust.SimpleSigning, trust.Provenance}
)

// verdict returns the signer's description, or the error.
func verdict(rule *trust.Rule, s trust.Signature) string {
	signer, err := rule.Verify(s)
	if err != nil {
		return err.Error()
	}
	return signer.String()
}

func forDigest(s trust.Signature, digest string) trust.Signature {
	s.Digest = digest
	return s
}

func TestVerify_Keys(t *testing.T) {
	old, current, other := signtest.New(t, "old"), signtest.New(t, "current"), signtest.New(t, "other")
	rule := parse(t, `rules: [{match: "*", keys: [{name: old, publicKey: %q}, {name: current, publicKey: %q}], keyrings: [%q]}]`,
		old.PublicKey, current.PublicKey, old.Keyring+current.Keyring).Match("oci://example.org/a")
	for _, format := range formats {
		// The digest in the signed text is replaced too.
		edited := forDigest(current.Sign(format, digestA), digestB)
		if format == trust.Bundle {
			edited.Data = replaceField(t, edited.Data, signtest.Statement(digestB, signtest.SignPredicate), "dsseEnvelope", "payload")
		} else {
			edited.Data = bytes.ReplaceAll(edited.Data, []byte(digestA), []byte(digestB))
		}
		for name, tc := range map[string]struct {
			signature trust.Signature
			want      string
		}{
			"first key":     {old.Sign(format, digestA), "signed by old ("},
			"second key":    {current.Sign(format, digestA), "signed by current ("},
			"another key":   {other.Sign(format, digestA), "does not match a trusted key"},
			"another chart": {forDigest(current.Sign(format, digestA), digestB), "is for other content"},
			"edited":        {edited, "does not match a trusted key"},
			"empty":         {trust.Signature{Format: format, Digest: digestA}, "is malformed"},
		} {
			if got := verdict(rule, tc.signature); !strings.Contains(got, tc.want) {
				t.Errorf("%s, %s: got %q, want %q", format, name, got, tc.want)
			}
		}
	}
	if got := verdict(rule, current.Attest(digestA, "https://cosign.sigstore.dev/attestation/vuln/v1")); got != trust.ErrAttestation.Error() {
		t.Errorf("a scan result by a trusted key: got %q", got)
	}
}

func FuzzVerify(f *testing.F) {
	signer, other := signtest.New(f, "release"), signtest.New(f, "other")
	rule := parse(f, `{trustedRoot: %q, rules: [{match: "*", keys: [{name: a, publicKey: %q}], keyrings: [%q], keyless: [{issuer: a, subject: b}]}]}`,
		publicRoot(f, "scaffolding.json"), signer.PublicKey, signer.Keyring).Match("oci://example.org/a")
	for _, format := range formats {
		s := other.Sign(format, digestA)
		f.Add(s.Data, s.Annotations["dev.cosignproject.cosign/signature"], signer.PublicKey, `{"Payload":{"body":"e30="}}`)
	}
	f.Fuzz(func(t *testing.T, data []byte, signature, certificate, logEntry string) {
		for _, format := range formats {
			_, err := rule.Verify(trust.Signature{Format: format, Digest: digestA, Data: data, Annotations: map[string]string{
				"dev.cosignproject.cosign/signature": signature, "dev.sigstore.cosign/certificate": certificate, "dev.sigstore.cosign/bundle": logEntry,
			}})
			if err == nil {
				t.Errorf("%s: verified without the private key", format)
			}
		}
	})
}

func TestVerify_RSAWithOtherHashes(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	der, _ := x509.MarshalPKIXPublicKey(key.Public())
	rule := parse(t, `rules: [{match: "*", keys: [{name: kms, publicKey: %q}]}]`, pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der})).Match("oci://example.org/a")
	for hash, want := range map[crypto.Hash]string{
		crypto.SHA256: "signed by kms", crypto.SHA384: "signed by kms", crypto.SHA512: "signed by kms", crypto.SHA1: "does not match",
	} {
		signature, err := crypto.SignMessage(key, rand.Reader, signtest.Payload(digestA), hash)
		if err != nil {
			t.Fatal(err)
		}
		s := trust.Signature{Format: trust.SimpleSigning, Digest: digestA, Data: signtest.Payload(digestA), Annotations: map[string]string{
			"dev.cosignproject.cosign/signature": base64.StdEncoding.EncodeToString(signature),
		}}
		if got := verdict(rule, s); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", hash, got, want)
		}
		if s.Digest, s.Data = digestB, signtest.Payload(digestB); !strings.Contains(verdict(rule, s), "does not match") {
			t.Errorf("%s: an edited payload is %s", hash, verdict(rule, s))
		}
	}
}
