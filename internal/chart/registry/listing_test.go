package registry

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

const listedIndex = `apiVersion: v1
entries:
  notes:
  - {version: 2.0.0-rc.1, annotations: {zaentrum.io/addon: "true"}}
  - {version: 1.9.0, annotations: {zaentrum.io/addon: "true"}}
  - version: 1.10.0
    description: |
      Takes
      notes
    annotations:
      zaentrum.io/addon: "true"
      zaentrum.io/title: Notes
  beta:
  - {version: 0.1.0-beta, annotations: {zaentrum.io/addon: "true", zaentrum.io/description: Not stable yet}, description: A chart}
  former:
  - {version: 2.0.0}
  - {version: 1.0.0, annotations: {zaentrum.io/addon: "true"}}
  plain:
  - {version: 1.0.0}
  not/a/name:
  - {version: 1.0.0, annotations: {zaentrum.io/addon: "true"}}
generated: "2031-05-04T12:00:00Z"
`

func TestParseListing(t *testing.T) {
	t.Parallel()
	asJSON, err := yaml.YAMLToJSON([]byte(listedIndex))
	if err != nil {
		t.Fatal(err)
	}
	inUTF16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(listedIndex)
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		index   string
		invalid []string
	}{
		"block style":     {index: listedIndex},
		"CRLF":            {index: strings.ReplaceAll(listedIndex, "\n", "\r\n")},
		"byte order mark": {index: "\ufeff" + listedIndex},
		"JSON":            {index: string(asJSON)},
		"UTF-16":          {index: inUTF16},
		"flow style":      {index: strings.Replace(string(asJSON), `"apiVersion":`, "apiVersion: ", 1)},
		"aliases": {
			index: strings.NewReplacer(`1.9.0, annotations: {`, `1.9.0, annotations: &a {`, `beta, annotations: {zaentrum.io/addon: "true"`, `beta, annotations: {<<: *a`).Replace(listedIndex),
		},
		"alias without an anchor": {
			index:   strings.Replace(listedIndex, "  beta:", "  a:\n  - &a {version: 1.0.0}\n  broken:\n  - *b\n  beta:", 1),
			invalid: []string{"broken"},
		},
		"wrong type in JSON": {index: strings.Replace(string(asJSON), `"plain":[{`, `"plain":[{"keywords":1,`, 1), invalid: []string{"plain"}},
		"one version over the limit": {
			index:   strings.Replace(listedIndex, "  beta:", "  large:\n  - zaentrum.io/addon: "+strings.Repeat("x", maxIndexPart)+"\n  beta:", 1),
			invalid: []string{"large"},
		},
		"latest version in another part": {
			index: strings.Replace(listedIndex, "  - {version: 2.0.0}\n", "  - {version: 2.0.0, description: "+strings.Repeat("x", indexPartTarget)+"}\n", 1),
		},
		"one invalid chart": {
			index: strings.Replace(listedIndex, "  beta:", "  broken:\n  - {zaentrum.io/addon: [\n  beta:", 1), invalid: []string{"broken"},
		},
	} {
		listing, err := parseListing(strings.NewReader(tc.index))
		var got []string
		for _, m := range listing.Addons {
			got = append(got, m.Name+" "+m.Version+" "+m.Description)
		}
		want := []string{"beta 0.1.0-beta Not stable yet", "notes 1.10.0 Takes notes"}
		if err != nil || !slices.Equal(got, want) || !slices.Equal(listing.Invalid, tc.invalid) {
			t.Errorf("%s: got %q, invalid %q, %v; want %q, invalid %q", name, got, listing.Invalid, err, want, tc.invalid)
		}
	}
	for _, index := range []string{"", "<html></html>", "entries: {}", "apiVersion: v1\nentries: {", `{"entries": {}}`} {
		if _, err := parseListing(strings.NewReader(index)); err == nil {
			t.Errorf("%q was accepted", index)
		}
	}
}

func FuzzParseListing(f *testing.F) {
	for _, sample := range append([]string{listedIndex}, indexSamples...) {
		f.Add(sample)
	}
	f.Fuzz(func(t *testing.T, index string) {
		listing, _ := parseListing(strings.NewReader(index))
		for _, m := range listing.Addons {
			if !chartNamePattern().MatchString(m.Name) || chart.CheckVersion(m.Version) != nil || m.Version == "" {
				t.Errorf("listed chart %q at version %q", m.Name, m.Version)
			}
		}
	})
}

func TestRepository_UsesCredentials(t *testing.T) {
	archive := tartest.Example(t, "private")
	elsewhere := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" {
			t.Error("the credentials followed a redirect")
		}
		_, _ = w.Write(archive)
	}))
	s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		switch {
		case password != "" && !strings.HasPrefix(r.URL.Path, "/private/"):
			t.Errorf("the credentials for /private were sent to %s", r.URL.Path)
		case password != "hunter2":
			w.WriteHeader(http.StatusUnauthorized)
		case strings.HasSuffix(r.URL.Path, ".tgz"):
			http.Redirect(w, r, elsewhere.URL+"/blob", http.StatusFound)
		default:
			fmt.Fprint(w, "apiVersion: v1\nentries:\n  example:\n  - {version: 1.0.0, urls: [example.tgz], annotations: {zaentrum.io/addon: 'true'}}\n")
		}
	}))
	f := fetcher(t, FetcherOptions{roots: roots(s), RegistryConfig: configFile(t, dockerConfig(s.URL+"/private", "hunter2"))}, s, elsewhere)

	if listing, err := f.ListAddons(t.Context(), s.URL+"/private"); err != nil || len(listing.Addons) != 1 {
		t.Errorf("listing the private repository: got %+v, %v", listing, err)
	}
	if got, err := f.Fetch(t.Context(), link(s, "/private/example.tgz")); err != nil || !bytes.Equal(got.Bytes, archive) {
		t.Errorf("fetching its archive: wrong content, or error %v", err)
	}
	_, err := f.ListAddons(t.Context(), s.URL+"/other")
	tartest.WantFault(t, err, fault.ChartMissing, "access denied")
}

func TestCatalog_Upgrades(t *testing.T) {
	t.Parallel()
	c := &Catalog{Versions: chart.SortVersions([]string{"1.0.0", "1.2.0", "1.10.0", "v2.0.0", "2.1.0-rc.1"})}
	for _, tc := range []struct{ versionRange, than, want string }{
		{"", "1.0.0", "v2.0.0 1.10.0 1.2.0"},
		{"", "2.0.0-rc.1", "v2.0.0"},
		{"", "2.0.0", ""},
		{"", "2.1.0-beta", "2.1.0-rc.1"},
		{"", "latest", ""},
		{"^1", "1.0.0", "1.10.0 1.2.0"},
		{"1.2", "1.0.0", "1.2.0"},
		{"~1.2", "1.10.0", ""},
		{"*", "2.0.0", ""},
		{">=2.0.0-0", "2.0.0", "2.1.0-rc.1"},
	} {
		if got := strings.Join(c.Upgrades(tc.versionRange, tc.than), " "); got != tc.want {
			t.Errorf("Upgrades(%q, %q) = %q, want %q", tc.versionRange, tc.than, got, tc.want)
		}
	}
}

func TestCatalog_OffersNoEarlierPrerelease(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ published, than, want string }{
		{"3.0.0-rc9 3.0.0-rc10", "3.0.0-rc10", ""},
		{"3.0.0-rc9 3.0.0-rc10 3.0.0-rc11", "3.0.0-rc10", "3.0.0-rc11"},
		{"3.0.0-beta-9 3.0.0-beta-10", "3.0.0-beta-10", ""},
		{"3.0.0-rc.9 3.0.0-rc.10", "3.0.0-rc.9", "3.0.0-rc.10"},
		{"3.0.0-rc1 3.0.0-beta10", "3.0.0-beta10", "3.0.0-rc1"},
		{"3.0.1-rc9 3.0.0-rc10", "3.0.0-rc10", "3.0.1-rc9"},
		{"3.0.0 3.0.0-rc9", "3.0.0-rc10", "3.0.0"},
	} {
		c := &Catalog{Versions: chart.SortVersions(strings.Fields(tc.published))}
		for source, versions := range map[string][]string{
			"Upgrades":            c.Upgrades("", tc.than),
			"Upgrades in a range": c.Upgrades(">=3.0.0-0", tc.than),
			"Newer":               chart.Newer(c.Versions, tc.than),
		} {
			if got := strings.Join(versions, " "); got != tc.want {
				t.Errorf("%s of %s among %s: got %q, want %q", source, tc.than, tc.published, got, tc.want)
			}
		}
	}
}

func TestCatalog_CalendarVersions(t *testing.T) {
	t.Parallel()
	c := &Catalog{Versions: chart.SortVersions([]string{"2026.01.5", "20270101", "2025.11.3", "2027.1", "2026.09.0", "2026.2.0"})}
	const newer = "2026.09.0 2026.2.0"
	if got := c.Latest(); got != "2026.09.0" {
		t.Errorf("the latest version is %s, want 2026.09.0", got)
	}
	if got, err := c.match("~2026.1"); err != nil || got != "2026.01.5" {
		t.Errorf("~2026.1 selects %q, %v; want 2026.01.5", got, err)
	}
	if got := strings.Join(c.Upgrades("", "2026.01.5"), " "); got != newer {
		t.Errorf("the upgrades of 2026.01.5 are %q, want %q", got, newer)
	}
	if got := strings.Join(chart.Newer(c.Versions, "2026.01.5"), " "); got != newer {
		t.Errorf("newer than 2026.01.5 are %q, want %q", got, newer)
	}
}
