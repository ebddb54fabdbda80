package route_test

import (
	"net/url"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/route"
)

func TestApps_SetURL(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]string{
		"https://apps.example.org": "https://a.apps.example.org", "https://Apps.Example.org:8443/": "https://a.apps.example.org:8443",
		"http://localhost:8080": "http://a.localhost:8080", "http://apps.localhost": "http://a.apps.localhost",
		"apps.example.org": "", "http://apps.example.org": "", "http://notlocalhost": "", "https://*.example.org": "", "https://example.org/apps": "",
		"https://user@example.org": "", "https://example.org?x": "", "https://": "", "https://%zz": "", "ftp://localhost": "",
	} {
		var apps route.Apps
		if err := apps.SetURL(raw); (err != nil) != (want == "") || (err == nil && apps.URL("a") != want) {
			t.Errorf("SetURL(%q): got %s, %v; want %q", raw, apps.URL("a"), err, want)
		}
	}
}

func TestApps_SetIssuer(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ raw, want string }{
		"http":           {"http://zae-api.zaentrum.svc/identity", "http://zae-api.zaentrum.svc/identity/a"},
		"https":          {"https://example.org/", "https://example.org/a"},
		"another scheme": {"ftp://example.org", ""},
		"no host":        {"https:///identity", ""},
		"a query":        {"https://example.org?x", ""},
		"a user":         {"https://user@example.org", ""},
		"not a URL":      {"https://%zz", ""},
	} {
		var apps route.Apps
		got := ""
		if err := apps.SetIssuer(tc.raw); err == nil {
			got = apps.IssuerOf("a")
		}
		if got != tc.want {
			t.Errorf("%s: got the issuer %q, want %q", name, got, tc.want)
		}
	}
}

func TestApps_WithoutDomainMatchesNoHost(t *testing.T) {
	t.Parallel()
	if name, ok := (route.Apps{}).Subdomain("a.."); ok {
		t.Errorf("the host names the addon %q", name)
	}
}

// FuzzApps_Subdomain compares the matching of hosts with the standard library's reading of them.
func FuzzApps_Subdomain(f *testing.F) {
	for _, host := range []string{
		"a.apps.example.org", "A.Apps.Example.org.:443", "a.b.apps.example.org", "apps.example.org", "aapps.example.org", "a.apps.example.org.example.com",
		"a.apps.example.org:1@example.com", "example.com:.apps.example.org", "[::1]:80", "\u212a.apps.example.org", "",
	} {
		f.Add(host)
	}
	apps := route.Apps{Scheme: "https", Domain: "apps.example.org:8443"}
	f.Fuzz(func(t *testing.T, host string) {
		name, ok := apps.Subdomain(host)
		u, err := url.Parse("https://" + host)
		if err != nil || u.Host != host {
			if ok && strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" && name != "" {
				t.Fatalf("the invalid host %q names the addon %q", host, name)
			}
			return
		}
		want, under := strings.CutSuffix(strings.ToLower(strings.TrimSuffix(u.Hostname(), ".")), ".apps.example.org")
		if ok != under || (ok && name != want) {
			t.Fatalf("Subdomain(%q) = %q, %t; want %q, %t", host, name, ok, want, under)
		}
	})
}
