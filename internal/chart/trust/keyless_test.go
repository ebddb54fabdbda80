package trust_test

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"maps"
	"strings"
	"testing"

	"github.com/sigstore/sigstore-go/pkg/root"
	"github.com/sigstore/sigstore-go/pkg/testing/ca"
	"github.com/sigstore/sigstore-go/pkg/testing/data"
	"github.com/sigstore/sigstore-go/pkg/tlog"
	"google.golang.org/protobuf/encoding/protojson"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/test/signtest"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// publicRoot returns a trusted root from sigstore-go's test data. The library uses its T only to report a failure.
func publicRoot(tb testing.TB, file string) string {
	t, _ := tb.(*testing.T)
	return string(must(data.TrustedRoot(t, file).MarshalJSON()))
}

// replaceField sets a field of a JSON document.
func replaceField(t *testing.T, document []byte, value any, parent, field string) []byte {
	var tree map[string]any
	if err := json.Unmarshal(document, &tree); err != nil {
		t.Fatal(err)
	}
	tree[parent].(map[string]any)[field] = value
	return must(json.Marshal(tree))
}

func keylessRule(t *testing.T, trustedRoot, identity string) *trust.Rule {
	return parse(t, `{trustedRoot: %q, rules: [{match: "*", keyless: [{%s}]}]}`, trustedRoot, identity).Match("oci://example.org/a")
}

// These bundles come from real Sigstore instances, so they have inclusion proofs and certificate timestamps.
func TestKeyless_PublicTestData(t *testing.T) {
	const identity = `issuer: "http://oidc.local:8080", subject: "foo!oidc.local"`
	scaffolding, publicGood := publicRoot(t, "scaffolding.json"), publicRoot(t, "public-good.json")
	signed := trust.Signature{
		Format: trust.Bundle, Digest: "sha256:bc103b4a84971ef6459b294a2b98568a2bfb72cded09d4acd1e16366a401f95b",
		Data: must(data.Bundle(t, "othername.sigstore.json").MarshalJSON()),
	}
	unlogged, provenance := signed, signed
	unlogged.Data = replaceField(t, signed.Data, nil, "verificationMaterial", "tlogEntries")
	provenance.Data = must(data.Bundle(t, "sigstore.js@2.0.0-provenance.sigstore.json").MarshalJSON())
	for name, tc := range map[string]struct {
		root, identity string
		signature      trust.Signature
		want           string
	}{
		"valid":           {scaffolding, identity, signed, "signed by foo!oidc.local (keyless, issuer http://oidc.local:8080)"},
		"pattern":         {scaffolding, `issuer: "http://oidc.local:8080", subjectRegexp: "foo!.*"`, signed, "signed by foo!oidc.local"},
		"partial pattern": {scaffolding, `issuer: "http://oidc.local:8080", subjectRegexp: "foo|local"`, signed, "is not trusted"},
		"another subject": {scaffolding, strings.Replace(identity, "foo", "bar", 1), signed, "the signer foo!oidc.local (issuer http://oidc.local:8080) is not trusted"},
		"another issuer":  {scaffolding, strings.Replace(identity, "8080", "8081", 1), signed, "is not trusted"},
		"another root":    {publicGood, identity, signed, "the keyless signature is invalid"},
		"another chart":   {scaffolding, identity, forDigest(signed, digestA), "is for other content"},
		"no log entry":    {scaffolding, identity, unlogged, "not enough verified log entries"},
		"attestation":     {publicGood, `issuer: "https://token.actions.githubusercontent.com", subjectRegexp: ".*"`, provenance, "is an attestation"},
	} {
		if got := verdict(keylessRule(t, tc.root, tc.identity), tc.signature); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

const subject, issuer = "release@example.org", "https://id.example.org"

// fakeSigstore is sigstore-go's in-memory certificate authority, log and timestamp authority.
type fakeSigstore struct{ *ca.VirtualSigstore }

func (f fakeSigstore) root(rekor bool, ctLogs map[string]*root.TransparencyLog) string {
	logs := f.RekorLogs()
	for id, log := range logs {
		log.ID = must(hex.DecodeString(id))
	}
	if !rekor {
		logs = nil
	}
	trusted := must(root.NewTrustedRoot(root.TrustedRootMediaType01, f.FulcioCertificateAuthorities(), ctLogs, f.TimestampingAuthorities(), logs))
	return string(must(trusted.MarshalJSON()))
}

// bundle signs as cosign 3 does, with a Rekor v2 entry and a timestamp.
func (f fakeSigstore) bundle(digest string) trust.Signature {
	entity := must(f.AttestHashedRekordV2(subject, issuer, signtest.Statement(digest, signtest.SignPredicate)))
	return trust.Signature{Format: trust.Bundle, Digest: digest, Data: must(json.Marshal(map[string]any{
		"mediaType":    "application/vnd.dev.sigstore.bundle.v0.3+json",
		"dsseEnvelope": must(entity.SignatureContent()).EnvelopeContent().RawEnvelope(),
		"verificationMaterial": map[string]any{
			"certificate":               map[string]any{"rawBytes": must(entity.VerificationContent()).Certificate().Raw},
			"tlogEntries":               []json.RawMessage{must(protojson.Marshal(must(entity.TlogEntries())[0].TransparencyLogEntry()))},
			"timestampVerificationData": map[string]any{"rfc3161Timestamps": []any{map[string]any{"signedTimestamp": must(entity.Timestamps())[0]}}},
		},
	}))}
}

// simpleSigning signs as cosign 2 does, with a Rekor v1 promise and a timestamp.
func (f fakeSigstore) simpleSigning(digest string) trust.Signature {
	payload := signtest.Payload(digest)
	entity := must(f.Sign(subject, issuer, payload))
	entry := must(entity.TlogEntries())[0]
	logged := tlog.RekorPayload{Body: entry.Body(), IntegratedTime: entry.IntegratedTime().Unix(), LogIndex: entry.LogIndex(), LogID: must(f.RekorLogID())}
	certificate := &pem.Block{Type: "CERTIFICATE", Bytes: must(entity.VerificationContent()).Certificate().Raw}
	return trust.Signature{Format: trust.SimpleSigning, Digest: digest, Data: payload, Annotations: map[string]string{
		"dev.cosignproject.cosign/signature":   base64.StdEncoding.EncodeToString(must(entity.SignatureContent()).Signature()),
		"dev.sigstore.cosign/certificate":      string(pem.EncodeToMemory(certificate)),
		"dev.sigstore.cosign/bundle":           string(must(json.Marshal(map[string]any{"SignedEntryTimestamp": must(f.RekorSignPayload(logged)), "Payload": logged}))),
		"dev.sigstore.cosign/rfc3161timestamp": string(must(json.Marshal(map[string]any{"SignedRFC3161Timestamp": must(entity.Timestamps())[0]}))),
	}}
}

func TestKeyless_BothFormats(t *testing.T) {
	const identity, signedBy = `issuer: "` + issuer + `", subject: "` + subject + `"`, "signed by " + subject
	sigstore, other := fakeSigstore{must(ca.NewVirtualSigstore())}, fakeSigstore{must(ca.NewVirtualSigstore())}
	check := func(name, root, identity string, s trust.Signature, want string) {
		t.Helper()
		if got := verdict(keylessRule(t, root, identity), s); !strings.Contains(got, want) {
			t.Errorf("%s, %s: got %q, want %q", s.Format, name, got, want)
		}
	}
	withLog, withoutLog := sigstore.root(true, nil), sigstore.root(false, nil)
	legacy := sigstore.simpleSigning(digestA)
	for _, s := range []trust.Signature{sigstore.bundle(digestA), legacy} {
		check("valid", withLog, identity, s, signedBy)
		check("only a timestamp authority", withoutLog, identity, s, signedBy)
		check("another subject", withLog, strings.Replace(identity, "release", "intern", 1), s, "is not trusted")
		check("another root", other.root(true, nil), identity, s, "is invalid")
		check("another chart", withLog, identity, forDigest(s, digestB), "is for other content")
		check("no certificate timestamp", sigstore.root(true, sigstore.CTLogs()), identity, s, "signed certificate timestamp")
	}
	without := func(annotation string) trust.Signature {
		s := legacy
		s.Annotations = maps.Clone(s.Annotations)
		delete(s.Annotations, "dev.sigstore.cosign/"+annotation)
		return s
	}
	check("only a log entry", withLog, identity, without("rfc3161timestamp"), signedBy)
	check("no log entry", withLog, identity, without("bundle"), "is invalid")
	check("no time", withoutLog, identity, without("rfc3161timestamp"), "is invalid")
	check("no certificate", withLog, identity, without("certificate"), "does not match a trusted key")
	edited := forDigest(legacy, digestB)
	edited.Data = signtest.Payload(digestB)
	check("edited payload", withLog, identity, edited, "is invalid")
}
