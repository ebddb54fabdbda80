package addon_test

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator/addon/charts"
)

// notesChart returns a chart that renders a ConfigMap of the given name.
func notesChart(version, renders string) []chart.File {
	const service = "{apiVersion: v1, kind: Service, metadata: {name: notes}, spec: {selector: {app: notes}, ports: [{port: 80}]}}"
	return []chart.File{
		{Name: "Chart.yaml", Data: []byte("apiVersion: v2\nname: notes\nversion: " + version +
			"\nannotations: {zaentrum.io/addon: 'true', zaentrum.io/primary: notes}")},
		{Name: "templates/all.yaml", Data: []byte(configMap(renders) + "---\n" + service)},
	}
}

// replaceOperator starts an operator with an empty cache, whose built-in catalog has the chart notes.
func (h *fixture) replaceOperator(builtin []chart.File) {
	h.stop()
	files := fstest.MapFS{}
	for _, f := range builtin {
		files["notes/"+f.Name] = &fstest.MapFile{Data: f.Data}
	}
	h.builtin = files
	h.cacheDir = h.TempDir()
	h.start()
}

func (h *fixture) storeNotes(ref, renders string) v1alpha1.ChartSource {
	h.Helper()
	archive, err := chart.Repack("notes", notesChart("1.0.0", renders))
	h.must(err)
	src := v1alpha1.ChartSource{Ref: ref, Version: "1.0.0", Digest: archive.Digest}
	h.must(charts.Store(h.Context(), h.Client, h.key("notes"), src, archive.Bytes))
	return src
}

// deployNotes sets the addon's chart, and checks that the operator creates its ConfigMap and corrects drift.
func (h *fixture) deployNotes(src v1alpha1.ChartSource, renders string) {
	h.Helper()
	if a := h.addon("notes", "", ""); !h.exists(a, "notes") {
		a.Spec = v1alpha1.ZaentrumAddonSpec{Chart: src, RevisionHistoryLimit: 2}
		h.must(h.Create(h.Context(), a))
	}
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart = src })
	h.waitPhase("notes", v1alpha1.PhaseReady)
	rendered := &corev1.ConfigMap{}
	h.must(h.Get(h.Context(), h.key(renders), rendered))
	h.must(h.Delete(h.Context(), rendered))
	h.waitFor("ConfigMap "+renders+" to be recreated", func() bool { return h.exists(&corev1.ConfigMap{}, renders) })
}

func TestStoredChart_IsKeptWhileRevisionNeedsIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	stored := func(src v1alpha1.ChartSource) bool {
		return h.exists(&corev1.ConfigMap{}, chart.StoredName("notes", src))
	}
	waitCollected := func(src v1alpha1.ChartSource) {
		t.Helper()
		h.waitFor("the unused archive to be deleted", func() bool {
			h.advance(2*time.Hour, "notes")
			return !stored(src)
		})
	}
	first := h.storeNotes(chart.LocalRepository+"/notes", "first")
	h.deployNotes(first, "first")
	restored := h.storeNotes("oci://"+h.registry.Host+"/gone/notes", "restored")
	h.deployNotes(restored, "restored")
	third := h.storeNotes(first.Ref, "third")
	h.deployNotes(third, "third")
	waitCollected(first)

	h.replaceOperator(notesChart("2.0.0", "builtin")) // a newer zae with an empty cache, and a built-in chart of that name
	h.deployNotes(third, "third")
	h.deployNotes(v1alpha1.ChartSource(h.getAddon("notes").Status.History[1].Chart), "restored")

	// An upload cannot pose as a built-in chart.
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Chart = third
		a.Spec.Chart.Ref = chart.BuiltinRepository + "/notes"
	})
	h.waitMessage("notes", v1alpha1.PhaseFailed, "not stored in the cluster")

	h.must(h.Delete(t.Context(), h.getAddon("notes")))
	waitCollected(restored)
	waitCollected(third)
}

func TestBuiltinChart_IsUnchangedByOtherRelease(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	first := v1alpha1.ChartSource{Ref: chart.BuiltinRepository + "/notes", Version: "1.0.0"}
	h.replaceOperator(notesChart("1.0.0", "first"))
	h.deployNotes(first, "first")
	h.replaceOperator(notesChart("1.0.0", "edited"))
	h.deployNotes(first, "first")
	h.replaceOperator(notesChart("1.1.0", "second"))
	h.deployNotes(first, "first")
	h.deployNotes(v1alpha1.ChartSource{Ref: first.Ref, Version: "1.1.0"}, "second")
	h.deployNotes(first, "first")
}

func TestStoredChart_PreviewComparesWithIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.deployNotes(h.storeNotes(chart.LocalRepository+"/notes", "first"), "first")
	a := h.getAddon("notes")
	a.Spec.Chart = h.storeNotes(a.Spec.Chart.Ref, "second")
	previewed := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned)
	if warnings := strings.Join(previewed.Plan.Warnings, "\n"); strings.Contains(warnings, v1alpha1.DiffWarningPrefix) {
		t.Error(warnings)
	}
	h.wantDiff(previewed, "create ConfigMap/second")
}
