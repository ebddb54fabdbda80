package catalog

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/portal/httpx"
)

func TestBuiltin_YieldsToConfiguredSources(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("/main/index.yaml", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "apiVersion: v1\nentries:\n  notes:\n"+indexEntry("notes", "1.0.0", "Text"))
	})
	server := serveRepositories(t, mux)
	host := server.Listener.Addr().String()
	builtin := fstest.MapFS{}
	for name, category := range map[string]string{"notes": "Office", "wiki": "Reading"} {
		builtin[name+"/Chart.yaml"] = &fstest.MapFile{Data: fmt.Appendf(nil,
			`{name: %s, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/category: %s}}`, name, category)}
	}
	for _, tc := range []struct{ source, query, listed, find, found string }{
		{"", "", "[Office Reading] builtin/notes builtin/wiki=docs", "notes", "builtin"},
		{"", "category=Office", "[Office Reading] builtin/notes", "absent", ""},
		{"main=" + server.URL + "/main", "", "[Reading] main/notes builtin/wiki=docs", "notes", "main"},
		{"main=" + server.URL + "/main", "q=reading", "[Reading] builtin/wiki=docs", "builtin/notes", "builtin"},
		{"builtin=" + server.URL + "/main", "", "[] builtin/notes", "wiki", ""},
		{"down=" + server.URL + "/down", "q=notes", "[Office Reading] builtin/notes", "notes", ""},
		{"down=oci://" + host + "/other", "q=notes", "[Office Reading] builtin/notes", "notes", "builtin"},
	} {
		c, err := New(strings.Fields(tc.source), registry.FetcherOptions{AllowLoopback: []string{host}, Builtin: builtin}, time.Now)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		c.Installed = func(context.Context) map[chart.Origin]string {
			return map[chart.Origin]string{{Chart: chart.BuiltinRepository + "/wiki"}: "docs"}
		}
		result, err := c.Search(call(t, tc.query), httpx.Empty{})
		listed := fmt.Sprint(result.Categories)
		for _, e := range result.Charts {
			listed += " " + strings.TrimSuffix(e.ID+"="+e.InstalledAs, "=")
		}
		if err != nil || listed != tc.listed {
			t.Errorf("%+v: the search lists %q, %v", tc, listed, err)
		}
		found := ""
		if s, _, err := c.find(t.Context(), tc.find); err == nil {
			found = s.name
		}
		if found != tc.found {
			t.Errorf("%+v: found in source %q", tc, found)
		}
	}
}
