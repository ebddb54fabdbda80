package chart

import (
	"bytes"
	"slices"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/signtest"
)

func TestStored_ChecksDigestAndTrustPolicy(t *testing.T) {
	t.Parallel()
	data := example(t, "stored")
	src, err := LocalSource(&Archive{Bytes: data, Digest: digestOf(data)})
	if err != nil {
		t.Fatal(err)
	}
	ctx := WithStored(t.Context(), string(data))
	signer := signtest.New(t, "release")
	f := fetcher(t, FetcherOptions{Trust: signer.Policy(LocalRepository, "warn")})
	if got, err := f.Fetch(ctx, src); err != nil || !bytes.Equal(got.Bytes, data) || got.TrustWarning() == "" {
		t.Errorf("with a rule that warns: got %v, want the archive and a warning", err)
	}
	_, err = f.Fetch(WithStored(ctx, string(example(t, "edited"))), src)
	wantFault(t, err, fault.Digest, "does not match")
	_, err = f.Fetch(t.Context(), src)
	wantFault(t, err, fault.ChartMissing, "not stored")
	_, err = fetcher(t, FetcherOptions{Trust: signer.Policy("*", "enforce")}).Fetch(ctx, src)
	wantFault(t, err, fault.Unverified, "not signed")
}

func TestLocalSource_RefusesInvalidArchives(t *testing.T) {
	t.Parallel()
	_, err := LocalSource(&Archive{Bytes: make([]byte, MaxStoredBytes+1)})
	wantFault(t, err, fault.TooLarge, "513 KiB", "512 KiB")
	for _, metadata := range []string{"name: a", "{name: ../builtin/a, version: 1.0.0}", "{name: a, version: ^1}", "version: 1.0.0"} {
		archive, err := Repack("a", []File{{"Chart.yaml", []byte(metadata)}})
		if err != nil {
			t.Fatal(err)
		}
		_, err = LocalSource(archive)
		wantFault(t, err, fault.Chart, "Chart.yaml")
	}
}

func TestBuiltin_OffersEmbeddedVersion(t *testing.T) {
	t.Parallel()
	f := fetcher(t, FetcherOptions{Builtin: fstest.MapFS{"notes/Chart.yaml": {Data: []byte("{name: notes, version: 1.1.0}")}}})
	for ref, want := range map[string][]string{BuiltinRepository + "/notes": {"1.1.0"}, LocalRepository + "/notes": nil} {
		published, err := f.Catalog(t.Context(), "", ref)
		if err != nil || !slices.Equal(published.Upgrades("", "1.0.0"), want) {
			t.Errorf("%s: got %v, %v, want the upgrades %q", ref, published, err, want)
		}
	}
	_, err := f.Fetch(t.Context(), v1alpha1.ChartSource{Ref: BuiltinRepository + "/notes", Version: "1.0.0"})
	wantFault(t, err, fault.ChartMissing, "not stored")
}
