package registry

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"strings"
	"testing"
)

func TestCatalog_Select(t *testing.T) {
	index := "apiVersion: v1\nentries:\n  example:\n  - {version: 0.1.0, urls: [\"file:///chart.tgz\"]}\n"
	for _, version := range []string{"1.2.0", "v1.10.0", "1.2.5+build", "2.0.0-rc.1", "0.9"} {
		index += fmt.Sprintf("  - {version: %s, urls: [example-%[1]s.tgz]}\n", version)
	}
	s := serve(t, true, &archives{data: []byte(index)})
	f := fetcher(t, FetcherOptions{roots: roots(s)}, s)
	c, err := f.Catalog(t.Context(), s.URL+"/charts/", "example")
	if err != nil {
		t.Fatal(err)
	}
	for version, want := range map[string]string{
		"": "v1.10.0", "1.x": "v1.10.0", "1.10.0": "v1.10.0", "1.2.0": "1.2.0", "1.2": "1.2.5+build", ">=1 <1.3": "1.2.5+build",
		">=0.0.0-0": "2.0.0-rc.1", "<1": "0.9",
	} {
		if got, err := c.Select(version); err != nil || got.Version != want || got.Ref != s.URL+"/charts/example-"+want+".tgz" {
			t.Errorf("%q: got %+v, %v; want %s", version, got, err, want)
		}
	}
	for version, want := range map[string]string{"^2": "available: 2.0.0-rc.1", "0.1.0": "no https:// or oci:// URL", "a b": "invalid version"} {
		if _, err := c.Select(version); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", version, err, want)
		}
	}
	c.Truncated = true
	if _, err := c.Select(""); err == nil {
		t.Error("selected the latest version from an incomplete list")
	}
	if _, err := f.Catalog(t.Context(), s.URL, "typo"); err == nil || !strings.Contains(err.Error(), "not found") {
		t.Errorf("unknown chart: %v", err)
	}
	if _, err := fetcher(t, FetcherOptions{}, s).Catalog(t.Context(), s.URL, "example"); err == nil || !strings.Contains(err.Error(), "unknown authority") {
		t.Errorf("private CA: %v", err)
	}
}

func TestNetworkFault_NamesCertificateProblem(t *testing.T) {
	for want, err := range map[string]error{
		"unknown authority": x509.UnknownAuthorityError{},
		"different host":    x509.HostnameError{},
		"expired":           x509.CertificateInvalidError{Reason: x509.Expired},
	} {
		if got := networkFault(request{}, &tls.CertificateVerificationError{Err: err}, 0); !strings.Contains(got.Message, want) {
			t.Errorf("got %q, want %q", got.Message, want)
		}
	}
}
