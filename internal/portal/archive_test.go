package portal_test

import (
	"bytes"
	"net/http"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
)

func (b *fixture) uploadChart(addon string) (stored apitype.Chart, content []byte) {
	b.t.Helper()
	archive, err := chart.Repack("Notes", []chart.File{{Name: "Chart.yaml", Data: []byte("{name: Notes, version: 1.0.0+dev}")}})
	b.must(err)
	b.expect(http.MethodPut, chartPath(addon)+"/archive", apitype.ChartArchive{Archive: archive.Bytes}, http.StatusOK, &stored)
	return stored, archive.Bytes
}

func TestArchive_IsStoredForOneAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.uploadChart("notes")
	stored, content := b.uploadChart("notes")
	for _, name := range []string{"notes", "other"} {
		b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource(stored)})
	}
	path := chartPath("notes") + "/archive"
	var got apitype.ChartArchive
	if b.expect(http.MethodGet, path, nil, http.StatusOK, &got); !bytes.Equal(got.Archive, content) {
		t.Error("the archive differs from the uploaded one")
	}
	b.expectRejected(http.MethodGet, chartPath("other")+"/archive", nil, http.StatusNotFound, "not-found")
	for size, want := range map[int]int{
		0: http.StatusUnprocessableEntity, chart.MaxStoredBytes: http.StatusUnprocessableEntity,
		chart.MaxStoredBytes + 1: http.StatusRequestEntityTooLarge,
	} {
		if r := b.do(http.MethodPut, path, apitype.ChartArchive{Archive: make([]byte, size)}); r.status != want {
			t.Errorf("%d zero bytes: got %s, want %d", size, r, want)
		}
	}
	if r := b.do(http.MethodPut, path, `{"archive": "not base64"}`); r.status != http.StatusBadRequest {
		t.Errorf("invalid base64: got %s", r)
	}
}
