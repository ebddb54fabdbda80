package addon_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/signtest"
)

func TestComparison_InPreviewsAndPlans(t *testing.T) {
	t.Parallel()
	const schema = `{"properties": {"key": {"type": "string", "x-zaentrum-generate": "random-hex-32"}}}`
	const job = `apiVersion: v1
kind: Secret
metadata: {name: notes}
stringData: {KEY: {{ .Values.key | quote }}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate-{{ .Chart.Version | replace "." "-" }}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "example.org/migrate:{{ .Chart.Version }}"}]}}}
`
	signer := signtest.New(t, "release")
	h := newFixture(t, func(h *fixture) { h.trust = signer.Policy("oci://"+h.registry.Host+"/charts/notes", "warn") })
	h.pushChartWithSchema("notes", "1.0.0", schema, job)
	h.pushChartWithSchema("notes", "1.0.1", schema, job)
	h.pushChartWithSchema("notes", "1.0.2", strings.ReplaceAll(schema, "key", "other"), strings.ReplaceAll(job, ".key", ".other"))
	h.pushChartWithSchema("mirror", "1.0.3", schema, job)
	for _, version := range []string{"1.0.0", "1.0.1", "1.0.2"} {
		h.sign(signer, "notes", version)
	}
	a := h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	preview := func(chart, version string) *v1alpha1.Plan {
		return h.waitPreview(h.createPreview(h.addon("notes", chart, version), ""), v1alpha1.PhasePlanned).Plan
	}
	if same := preview("notes", "1.0.0"); a.Status.Plan.Comparison != nil || same.Comparison != nil || same.Harmless() {
		t.Errorf("the deployed chart was compared with itself: %+v", same.Comparison)
	}
	if patch := preview("notes", "1.0.1"); !patch.Harmless() {
		t.Errorf("a patch release is held: %+v", patch.Comparison)
	}
	if held := preview("mirror", "1.0.3").Comparison.Held(); len(held) == 0 || held[0].ID != v1alpha1.DifferenceUnverified {
		t.Errorf("a chart that no rule covers replaces a signed one: %+v", held)
	}
	previewed := preview("notes", "1.0.2").Comparison
	if held := previewed.Held(); previewed.Harmless || held[0].ID != "generated-value-dropped" || held[0].Path != "key" {
		t.Errorf("a renamed key: %+v", previewed)
	}
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "1.0.2", true })
	if diff := cmp.Diff(previewed, h.waitPhase("notes", v1alpha1.PhasePlanned).Status.Plan.Comparison); diff != "" {
		t.Errorf("the stored plan differs from the preview:\n%s", diff)
	}
}

func TestComparison_RedactsBothVersions(t *testing.T) {
	t.Parallel()
	const schema = `{"properties": {"key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`
	job := func(function string) string {
		return `apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "example.org/derived{{ .Values.key | ` + function + ` | trunc 8 }}:1"}]}}}
`
	}
	h := newFixture(t)
	h.pushChartWithSchema("notes", "1.0.0", schema, job("sha1sum"))
	h.pushChartWithSchema("notes", "1.0.1", schema, job("sha256sum"))
	h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	h.stop() // forget what the deployed revision derives from its secrets
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "1.0.1", true })
	h.start()
	comparison := h.waitPhase("notes", v1alpha1.PhasePlanned).Status.Plan.Comparison
	text, err := json.Marshal(comparison)
	h.must(err)
	if held := comparison.Held(); len(held) != 1 || held[0].ID != "image-repository-changed" || regexp.MustCompile(`derived[0-9a-f]{4}`).Match(text) {
		t.Errorf("got %s", text)
	}
}
