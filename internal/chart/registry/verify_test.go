package registry

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/registry"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/chart/trust/signers"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/signtest"
	"zaentrum.io/zae/internal/test/tartest"
)

// pushSigned pushes version 1.2.0 of a chart, with the signature that sign returns for its digest.
func (r *ociRegistry) pushSigned(s *signtest.Signer, format trust.Format, repo string, archive []byte, sign func(digest string) trust.Signature) {
	if format == trust.Provenance {
		r.manifest(repo, "1.2.0", r.blob(repo, chartMediaType, archive), r.blob(repo, provenanceMediaType, sign(chart.DigestOf(archive)).Data))
		return
	}
	s.Attach(r.host()+"/"+repo+":1.2.0", sign(r.push(repo, "1.2.0", archive)))
}

func wantSigner(t *testing.T, a *chart.Archive, signer string) {
	t.Helper()
	if s := a.Signature; s == nil || !s.Verified || s.Signer != signer {
		t.Errorf("got the signature %v, want one by %s", s, signer)
	}
}

func TestVerify_OCI(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		format       trust.Format
		referrersAPI bool
	}{
		"referrers API": {trust.Bundle, true}, "referrers tag": {trust.Bundle, false},
		"signature tag": {trust.SimpleSigning, false}, "provenance": {trust.Provenance, false},
	} {
		t.Run(name, func(t *testing.T) {
			handler := registry.New(registry.Logger(log.New(io.Discard, "", 0)), registry.WithReferrersSupport(tc.referrersAPI))
			r := &ociRegistry{server: serve(t, false, handler), t: t}
			signer, other := signtest.New(t, "release"), signtest.New(t, "other")
			f := fetcher(t, FetcherOptions{Trust: signer.Policy("oci://"+r.host()+"/charts", "enforce")}, r.server)
			refused := func(repo, want string) {
				t.Helper()
				a, err := f.Fetch(t.Context(), r.source(repo, "1.2.0", ""))
				tartest.WantFault(t, err, fault.Unverified, "refused by the trust policy", want)
				resolved, err := f.Resolve(t.Context(), r.source(repo, "1.2.0", ""))
				if a != nil || err != nil || resolved.Bytes != nil || !resolved.Signature.Refused() {
					t.Errorf("%s: Fetch returned %v, and Resolve %v, %v", repo, a, resolved, err)
				}
			}
			good := tartest.Example(t, "good")
			var signature trust.Signature
			r.pushSigned(signer, tc.format, "charts/good", good, func(digest string) trust.Signature {
				signature = signer.Sign(tc.format, digest)
				return signature
			})
			wantSigner(t, mustFetch(t, f, r.source("charts/good", "1.2.0", ""), good), "release")

			r.push("charts/unsigned", "1.2.0", good) // the archive is cached, but not from here
			refused("charts/unsigned", "it has no cosign signature or provenance file")
			r.pushSigned(other, tc.format, "charts/other", good, func(digest string) trust.Signature { return other.Sign(tc.format, digest) })
			refused("charts/other", "does not match a trusted key")
			r.pushSigned(signer, tc.format, "charts/copied", tartest.Example(t, "evil"), func(string) trust.Signature { return signature })
			refused("charts/copied", "is for other content")
			r.push("charts/good", "1.2.0", tartest.Example(t, "changed"))
			refused("charts/good", "it has no")

			// The tag's signature must not vouch for a pinned archive that the tag had earlier.
			changed := chart.DigestOf(tartest.Example(t, "changed"))
			r.pushSigned(signer, tc.format, "charts/good", good, func(digest string) trust.Signature { return signer.Sign(tc.format, digest) })
			_, err := f.Fetch(t.Context(), r.source("charts/good", "1.2.0", changed))
			tartest.WantFault(t, err, fault.Unverified)

			// A pinned archive is accepted once it is pushed again with a signature.
			r.pushSigned(signer, tc.format, "charts/unsigned", good, func(digest string) trust.Signature { return signer.Sign(tc.format, digest) })
			wantSigner(t, mustFetch(t, f, r.source("charts/unsigned", "1.2.0", chart.DigestOf(good)), good), "release")

			r.push("elsewhere/a", "1.2.0", good)
			if a := mustFetch(t, f, r.source("elsewhere/a", "1.2.0", ""), good); a.Signature != nil {
				t.Errorf("a chart without a rule has the signature %v", a.Signature)
			}
			if hits := strings.Join(r.requests(), " "); strings.Contains(hits, "referrers") || strings.Contains(hits, "sha256-") {
				t.Errorf("looked for signatures without a rule: %s", hits)
			}
		})
	}
}

func TestVerify_FindsTheTrustedSignatureAmongOthers(t *testing.T) {
	t.Parallel()
	r, signer, other := newRegistry(t, false), signtest.New(t, "release"), signtest.New(t, "other")
	f := fetcher(t, FetcherOptions{Trust: signer.Policy("*", "enforce")}, r.server)
	archive, ref := tartest.Example(t, "a"), r.host()+"/a:1.2.0"
	signer.Attach(ref, signer.Attest(r.push("a", "1.2.0", archive), "https://spdx.dev/Document"))
	_, err := f.Fetch(t.Context(), r.source("a", "1.2.0", ""))
	tartest.WantFault(t, err, fault.Unverified, "it has no cosign signature")

	other.SignChart(trust.Bundle, ref)
	signer.SignChart(trust.SimpleSigning, ref)
	r.intercept(func(w http.ResponseWriter, req *http.Request) bool {
		forbidden := strings.Contains(req.URL.Path, "/referrers/")
		if forbidden {
			w.WriteHeader(http.StatusForbidden)
		}
		return forbidden
	})
	wantSigner(t, mustFetch(t, f, r.source("a", "1.2.0", ""), archive), "release")
}

func TestVerify_CachesTheSignatureNotTheVerdict(t *testing.T) {
	t.Parallel()
	r, signer, dir := newRegistry(t, false), signtest.New(t, "release"), t.TempDir()
	archive, src := tartest.Example(t, "a"), r.source("a", "1.2.0", "")
	r.push("a", "1.2.0", archive)
	signer.SignChart(trust.Bundle, r.host()+"/a:1.2.0")
	restart := func(s *signtest.Signer) *Fetcher {
		return fetcher(t, FetcherOptions{CacheDir: dir, Trust: s.Policy("*", "enforce")}, r.server)
	}
	f := restart(signer)
	mustFetch(t, f, src, archive)
	r.requests()
	wantSigner(t, mustFetch(t, f, r.source("a", "1.2.0", chart.DigestOf(archive)), archive), "release")
	if hits := r.requests(); len(hits) > 0 {
		t.Errorf("a verified, pinned archive caused requests: %v", hits)
	}

	rotated := signtest.New(t, "rotated")
	_, err := restart(rotated).Fetch(t.Context(), src)
	tartest.WantFault(t, err, fault.Unverified, "does not match a trusted key")
	if refused, ok := errors.AsType[*chart.UnverifiedError](err); !ok || refused.Archive.Digest != chart.DigestOf(archive) {
		t.Errorf("the error does not hold the archive: %v", err)
	}

	r.fail(http.StatusServiceUnavailable)
	wantSigner(t, mustFetch(t, restart(signer), src, archive), "release")
	for _, digest := range []string{"", chart.DigestOf(archive)} {
		_, err = restart(rotated).Fetch(t.Context(), r.source("a", "1.2.0", digest))
		tartest.WantFault(t, err, fault.Unverified, "the registry is unavailable")
	}
}

func TestVerify_WarnAndReportOnly(t *testing.T) {
	t.Parallel()
	r, signer, archive := newRegistry(t, false), signtest.New(t, "release"), tartest.Example(t, "a")
	r.push("a", "1.2.0", archive)
	for enforced, policy := range map[bool]*trust.Policy{false: signer.Policy("*", "warn"), true: signer.Policy("*", "enforce").ReportOnly()} {
		a := mustFetch(t, fetcher(t, FetcherOptions{Trust: policy}, r.server), r.source("a", "1.2.0", ""), archive)
		if want := (v1alpha1.ChartSignature{Enforced: enforced, Message: "it has no cosign signature or provenance file"}); *a.Signature != want {
			t.Errorf("got %#v, want %#v", *a.Signature, want)
		}
	}
}

func TestVerify_HelmRepository(t *testing.T) {
	t.Parallel()
	signer, good := signtest.New(t, "release"), tartest.Example(t, "good")
	provenance := signer.Sign(trust.Provenance, chart.DigestOf(good)).Data
	files := map[string][]byte{
		"/good.tgz": good, "/good.tgz.prov": provenance, "/unsigned.tgz": good,
		"/changed.tgz": tartest.Example(t, "changed"), "/changed.tgz.prov": provenance,
		"/index.yaml": []byte("apiVersion: v1\nentries:\n"),
	}
	problems := map[string]string{"good": "", "unsigned": "it has no provenance file", "changed": "is for other content"}
	for name := range problems {
		files["/index.yaml"] = fmt.Appendf(files["/index.yaml"], "  %s:\n  - version: 1.2.0\n    urls: [%[1]s.tgz]\n", name)
	}
	s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if files[r.URL.Path] == nil || r.URL.RawQuery != "token=hunter2" {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = w.Write(files[r.URL.Path])
	}))
	f := fetcher(t, FetcherOptions{roots: roots(s), Trust: signer.Policy(s.URL, "enforce")}, s)
	for name, problem := range problems {
		byURL, urlErr := f.Fetch(t.Context(), v1alpha1.ChartSource{Ref: s.URL + "/" + name + ".tgz?token=hunter2"})
		byName, nameErr := f.FetchFromRepository(t.Context(), s.URL+"?token=hunter2", name, "1.2.0", "")
		if problem != "" {
			tartest.WantFault(t, urlErr, fault.Unverified, problem)
			tartest.WantFault(t, nameErr, fault.Unverified, problem)
			continue
		}
		if err := errors.Join(urlErr, nameErr); err != nil {
			t.Fatal(err)
		}
		wantSigner(t, byURL, "release")
		wantSigner(t, byName, "release")
	}
}

func TestVerify_ReportsUnreadSignatures(t *testing.T) {
	t.Parallel()
	archive := tartest.Example(t, "a")
	s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/a.tgz" {
			_, _ = w.Write(archive)
			return
		}
		_, _ = w.Write(make([]byte, maxSignatureBytes+1))
	}))
	f := fetcher(t, FetcherOptions{roots: roots(s), Trust: signtest.New(t, "release").Policy(s.URL, "enforce")}, s)
	_, err := f.Fetch(t.Context(), link(s, "/a.tgz"))
	tartest.WantFault(t, err, fault.Unverified, "some signatures were not read")
}

func TestIsOtherVersion(t *testing.T) {
	for tag, want := range map[string]bool{"1.2.0+a": false, "v1.2.0_a": false, "1.2": false, "stable": false, "2.0.0": true} {
		if got := IsOtherVersion(v1alpha1.ChartSource{Ref: "oci://example.org/a", Version: tag}, "1.2.0+a"); got != want {
			t.Errorf("tag %s: got %t, want %t", tag, got, want)
		}
	}
}

func TestIsOtherVersion_CalendarVersions(t *testing.T) {
	for tag, want := range map[string]bool{"2026.01.5": false, "2026.1.5": false, "2026.09.0": true, "20260105": false} {
		for _, version := range []string{"2026.1.5", "2026.01.5"} {
			if got := IsOtherVersion(v1alpha1.ChartSource{Ref: "oci://example.org/a", Version: tag}, version); got != want {
				t.Errorf("tag %s of chart %s: got %t, want %t", tag, version, got, want)
			}
		}
	}
}

func TestVerify_AppliesTheRuleOfTheListingRepository(t *testing.T) {
	t.Parallel()
	signer, archive := signtest.New(t, "release"), tartest.Example(t, "a")
	files := map[string][]byte{"/signed.tgz": archive, "/signed.tgz.prov": signer.Sign(trust.Provenance, chart.DigestOf(archive)).Data, "/unsigned.tgz": archive}
	s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if files[r.URL.Path] == nil {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = w.Write(files[r.URL.Path])
	}))
	repo := s.URL + "/repo"
	repoRule := fmt.Sprintf("{match: %q, keyrings: [%q]}", repo+"/index.yaml", signer.Keyring)
	for _, tc := range []struct{ rules, file, repo, want string }{
		{repoRule, "signed", repo, "signed by release"},
		{repoRule, "unsigned", repo, "refused by the trust policy"},
		{repoRule, "unsigned", "", "no rule of the trust policy matches"},
		{repoRule + `, {match: "*", mode: warn}`, "unsigned", repo, "refused by the trust policy"},
		{fmt.Sprintf(`{match: %q, mode: warn}, {match: "*"}`, repo), "unsigned", repo, "refused by the trust policy"},
		{fmt.Sprintf(`{match: %q, keyrings: [%q]}, {match: "*"}`, s.URL+"/signed.tgz", signer.Keyring), "signed", repo, "signed by release"},
	} {
		policy, err := signers.ParsePolicy([]byte("rules: [" + tc.rules + "]"))
		if err != nil {
			t.Fatal(err)
		}
		ref := s.URL + "/" + tc.file + ".tgz"
		a, err := fetcher(t, FetcherOptions{roots: roots(s), Trust: policy}, s).
			Fetch(chart.WithOrigins(t.Context(), chart.Origins{ref: {Repo: tc.repo, Chart: "a"}}), v1alpha1.ChartSource{Ref: ref})
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(a.Signature, a.TrustWarning())
		}
		if !strings.Contains(got, tc.want) {
			t.Errorf("%s from %q with the rules %.60s: got %q, want %q", tc.file, tc.repo, tc.rules, got, tc.want)
		}
	}
}
