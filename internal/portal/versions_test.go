package portal_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/charttest"
)

func TestVersions_FromRegistry(t *testing.T) {
	t.Parallel()
	charts := charttest.Serve(t)
	for _, version := range []string{"1.10.0", "1.2.0", "1.3.0", "2.0.0-rc.1", "latest"} {
		charts.PushArchive("example", version, []byte("no chart is read"))
	}
	gone := refusingAddr(t)
	b := newMemoryFixture(t, func(o *portal.Options) { o.LoopbackRegistries = []string{charts.Host, gone} })
	path := chartPath("example") + "/versions"
	b.expectProblem(b.do(http.MethodGet, path, nil), http.StatusNotFound, "not-found")
	ref := "oci://" + charts.Host + "/charts/example"
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: ref, Version: "1.3.0"}})
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.LastAppliedChart.Version = "1.2.0"
	})
	want := apitype.ChartVersions{
		Name: "example", Chart: apitype.Chart{Ref: ref, Version: "1.3.0"}, Running: "1.2.0",
		Versions: []string{"2.0.0-rc.1", "1.10.0", "1.3.0", "1.2.0"}, Newer: []string{"1.10.0"},
	}
	var got apitype.ChartVersions
	b.expect(http.MethodGet, path, nil, http.StatusOK, &got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}

	// A registry failure has its own code and a hint.
	b.createAddon("gone", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "oci://" + gone + "/charts/gone", Version: "1.2.0"}})
	p := b.expectProblem(b.do(http.MethodGet, chartPath("gone")+"/versions", nil), http.StatusBadGateway, "registry")
	if !strings.Contains(p.Detail, gone) || !strings.Contains(p.Hint, "the operator may still be able to pull the chart") {
		t.Errorf("missing the registry or the hint: %+v", p)
	}
}

func TestVersions_UsesRegistryConfig(t *testing.T) {
	t.Parallel()
	private := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "reader" || password != canary {
			w.Header().Set("WWW-Authenticate", `Basic realm="charts"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		if strings.Contains(r.URL.Path, "/endless/") {
			w.Header().Set("Link", "<"+r.URL.Path+`?last=1.3.0>; rel="next"`)
			fmt.Fprintf(w, `{"tags":[%s"1.3.0"]}`, strings.Repeat(`"latest",`, 5000))
			return
		}
		more := ""
		for i := 0; i < 600 && strings.Contains(r.URL.Path, "/many/"); i++ {
			more += fmt.Sprintf(`,"2.0.%d"`, i)
		}
		fmt.Fprint(w, `{"tags":["1.2.0","1.3.0"`+more+`]}`)
	}))
	t.Cleanup(private.Close)
	host := private.Listener.Addr().String()
	allow := func(o *portal.Options) { o.LoopbackRegistries = []string{host} }
	b := newMemoryFixture(t, allow)
	for _, name := range []string{"example", "endless", "many"} {
		b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "oci://" + host + "/charts/" + name, Version: "1.2.0"}})
	}
	b.expectProblem(b.do(http.MethodGet, chartPath("example")+"/versions", nil), http.StatusUnprocessableEntity, "chart-not-found")

	config := filepath.Join(t.TempDir(), "config.json")
	b.must(os.WriteFile(config, fmt.Appendf(nil, `{"auths":{%q:{"username":"reader","password":%q}}}`, host, canary), 0o600))
	b = b.replica(allow, func(o *portal.Options) { o.RegistryConfig = config })
	var got apitype.ChartVersions
	b.expect(http.MethodGet, chartPath("example")+"/versions", nil, http.StatusOK, &got)
	if !slices.Equal(got.Newer, []string{"1.3.0"}) || got.Note != "" {
		t.Errorf("got %+v", got)
	}
	b.expect(http.MethodGet, chartPath("endless")+"/versions", nil, http.StatusOK, &got)
	if !slices.Contains(got.Newer, "1.3.0") || !strings.Contains(got.Note, "too many tags") {
		t.Errorf("truncated list: got %+v", got)
	}
	b.expect(http.MethodGet, chartPath("many")+"/versions", nil, http.StatusOK, &got)
	if len(got.Versions) != 500 || got.Versions[0] != "2.0.599" || !strings.Contains(got.Note, "500 of 602") {
		t.Errorf("long list: got %d versions and the note %q", len(got.Versions), got.Note)
	}
}

func TestVersions_ArchiveOrBlockedRegistry(t *testing.T) {
	t.Parallel()
	charts := charttest.Serve(t)
	b := newMemoryFixture(t)
	b.createAddon("link", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "https://charts.example.org/link-1.2.0.tgz"}})
	var got apitype.ChartVersions
	b.expect(http.MethodGet, chartPath("link")+"/versions", nil, http.StatusOK, &got)
	if len(got.Versions) > 0 || len(got.Newer) > 0 || got.Versions == nil || !strings.Contains(got.Note, "no other versions") {
		t.Errorf("got %+v", got)
	}

	// The fetcher's network restrictions apply, so an addon cannot point the API at loopback.
	b.createAddon("near", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "oci://" + charts.Host + "/charts/near", Version: "1.2.0"}})
	p := b.expectProblem(b.do(http.MethodGet, chartPath("near")+"/versions", nil), http.StatusUnprocessableEntity, "chart")
	if !strings.Contains(p.Detail, "a loopback address") {
		t.Errorf("got %+v", p)
	}
}
