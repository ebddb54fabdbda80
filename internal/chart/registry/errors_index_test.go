package registry

import (
	"net/http"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

func TestMissingIndex_IsNotReportedAsAChart(t *testing.T) {
	s := serve(t, true, http.NotFoundHandler())
	f := fetcher(t, FetcherOptions{roots: roots(s)}, s)
	_, listErr := f.ListAddons(t.Context(), s.URL)
	_, catalogErr := f.Catalog(t.Context(), s.URL, "example")
	_, fetchErr := f.FetchFromRepository(t.Context(), s.URL, "example", "1.0.0", "")
	want := "repository index " + s.URL + "/index.yaml not found"
	for name, err := range map[string]error{"list": listErr, "catalog": catalogErr, "fetch": fetchErr} {
		if got := fault.From(err); got == nil || got.Code != fault.ChartMissing || got.Message != want || got.Hint != "check the repository URL" {
			t.Errorf("%s: got %#v, want %q", name, got, want)
		}
	}
}
