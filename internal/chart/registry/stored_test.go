package registry

import (
	"bytes"
	"slices"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/signtest"
	"zaentrum.io/zae/internal/test/tartest"
)

func TestStored_ChecksDigestAndTrustPolicy(t *testing.T) {
	t.Parallel()
	data := tartest.Example(t, "stored")
	src, err := chart.LocalSource(&chart.Archive{Bytes: data, Digest: chart.DigestOf(data)})
	if err != nil {
		t.Fatal(err)
	}
	ctx := chart.WithStored(t.Context(), string(data))
	signer := signtest.New(t, "release")
	f := fetcher(t, FetcherOptions{Trust: signer.Policy(chart.LocalRepository, "warn")})
	if got, err := f.Fetch(ctx, src); err != nil || !bytes.Equal(got.Bytes, data) || got.TrustWarning() == "" {
		t.Errorf("with a rule that warns: got %v, want the archive and a warning", err)
	}
	_, err = f.Fetch(chart.WithStored(ctx, string(tartest.Example(t, "edited"))), src)
	tartest.WantFault(t, err, fault.Digest, "does not match")
	_, err = f.Fetch(t.Context(), src)
	tartest.WantFault(t, err, fault.ChartMissing, "not stored")
	_, err = fetcher(t, FetcherOptions{Trust: signer.Policy("*", "enforce")}).Fetch(ctx, src)
	tartest.WantFault(t, err, fault.Unverified, "not signed")
}

func TestBuiltin_OffersEmbeddedVersion(t *testing.T) {
	t.Parallel()
	f := fetcher(t, FetcherOptions{Builtin: fstest.MapFS{"notes/Chart.yaml": {Data: []byte("{name: notes, version: 1.1.0}")}}})
	for ref, want := range map[string][]string{chart.BuiltinRepository + "/notes": {"1.1.0"}, chart.LocalRepository + "/notes": nil} {
		published, err := f.Catalog(t.Context(), "", ref)
		if err != nil || !slices.Equal(published.Upgrades("", "1.0.0"), want) {
			t.Errorf("%s: got %v, %v, want the upgrades %q", ref, published, err, want)
		}
	}
	_, err := f.Fetch(t.Context(), v1alpha1.ChartSource{Ref: chart.BuiltinRepository + "/notes", Version: "1.0.0"})
	tartest.WantFault(t, err, fault.ChartMissing, "not stored")
}
