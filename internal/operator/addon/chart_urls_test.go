package addon_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/test/wait"
)

// fakeLinks stands in for an HTTPS server. It serves the fixture's links, only under their exact URL, from the registry.
type fakeLinks struct {
	charts.Fetcher
	h *fixture
}

func (f fakeLinks) source(src v1alpha1.ChartSource) v1alpha1.ChartSource {
	if version, found := f.h.links[src.Ref]; found {
		src.Ref, src.Version = "oci://"+f.h.registry.Host+"/charts/linked", version
	}
	return src
}

func (f fakeLinks) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.Fetcher.Fetch(ctx, f.source(src))
}

func (f fakeLinks) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.Fetcher.Resolve(ctx, f.source(src))
}

// The fetcher refuses loopback addresses that it was not given, so a URL with any other query fails.
const (
	firstLink  = "https://127.0.0.1:1/linked.tgz?token=hunter1"
	secondLink = "https://127.0.0.1:1/linked.tgz?token=hunter2"
	thirdLink  = "https://127.0.0.1:1/linked.tgz?token=hunter3"
)

func newLinkedFixture(t *testing.T) *fixture {
	h := newFixture(t, func(h *fixture) {
		h.links = map[string]string{firstLink: "1.0.0", secondLink: "2.0.0", thirdLink: "3.0.0"}
	})
	h.pushChart("linked", "1.0.0", configMap("first"))
	h.pushChart("linked", "2.0.0", configMap("second"))
	a := h.addon("linked", "", "")
	a.Spec.Chart = v1alpha1.ChartSource{Ref: firstLink}
	h.create(a, v1alpha1.PhaseReady)
	h.setLink(v1alpha1.ChartSource{Ref: secondLink}, "second")
	return h
}

// setLink changes the chart and waits for its ConfigMap.
func (h *fixture) setLink(src v1alpha1.ChartSource, renders string) {
	h.Helper()
	h.change("linked", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart = src })
	h.waitPhase("linked", v1alpha1.PhaseReady)
	if !h.exists(&corev1.ConfigMap{}, renders) {
		h.Fatalf("ConfigMap %s was not applied", renders)
	}
	h.waitQueriesHidden()
}

func (h *fixture) waitQueriesHidden() {
	h.Helper()
	wait.For(h, func() error {
		if status, _ := json.Marshal(h.getAddon("linked").Status); strings.Contains(string(status), "hunter") {
			return fmt.Errorf("the status has a query: %s", status)
		}
		return nil
	})
}

func (h *fixture) urlSecrets() []corev1.Secret {
	var list corev1.SecretList
	h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace)))
	return list.Items
}

func TestChartURL_RollsBackWithoutQueryInStatus(t *testing.T) {
	t.Parallel()
	h := newLinkedFixture(t)
	h.stop()
	h.cacheDir = t.TempDir()
	h.start()
	h.setLink(v1alpha1.ChartSource(h.getAddon("linked").Status.History[1].Chart), "first")

	// The same URL in full is not a new revision.
	pinned := h.getAddon("linked").Spec.Chart
	pinned.Ref = firstLink
	h.setLink(pinned, "first")
	if history := h.getAddon("linked").Status.History; len(history) != 3 {
		t.Errorf("got %d revisions, want 3", len(history))
	}

	h.change("linked", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Ref = v1alpha1.HideQuery(firstLink + "0") })
	h.waitMessage("linked", v1alpha1.PhaseFailed, "the URL's query is not stored")
}

func TestChartURL_IsStoredAfterFailedWrite(t *testing.T) {
	t.Parallel()
	h := newLinkedFixture(t)
	secret := &h.urlSecrets()[0]
	secret.Immutable = new(true)
	h.must(h.Update(t.Context(), secret))
	h.pushChart("linked", "3.0.0", configMap("third"))
	h.setLink(v1alpha1.ChartSource{Ref: thirdLink}, "third")
	h.waitFor("a warning", func() bool { return len(h.eventsOf("linked", "ChartURLNotStored")) > 0 })

	h.must(h.Delete(t.Context(), secret))
	h.waitFor("all three URLs to be stored", func() bool {
		secrets := h.urlSecrets()
		return len(secrets) == 1 && len(secrets[0].Data) == 3
	})
	h.stop()
	h.cacheDir = t.TempDir()
	h.start()
	history := h.getAddon("linked").Status.History
	h.setLink(v1alpha1.ChartSource(history[1].Chart), "second")
	h.setLink(v1alpha1.ChartSource(history[0].Chart), "third")
}

func TestChartURL_MigratesStatusOfEarlierRelease(t *testing.T) {
	t.Parallel()
	h := newLinkedFixture(t)
	h.stop()
	a := h.getAddon("linked")
	for _, c := range a.Status.Charts() {
		c.Ref = map[string]string{v1alpha1.HideQuery(firstLink): firstLink, v1alpha1.HideQuery(secondLink): secondLink}[c.Ref]
	}
	h.must(h.Status().Update(t.Context(), a))
	h.must(h.Delete(t.Context(), &h.urlSecrets()[0]))
	h.start()
	h.waitQueriesHidden()
	history := h.getAddon("linked").Status.History
	if len(history) != 2 {
		t.Fatalf("got %d revisions, want the same 2", len(history))
	}
	h.setLink(v1alpha1.ChartSource(history[1].Chart), "first")
}

func TestChartURL_IsDeletedWithItsRevision(t *testing.T) {
	t.Parallel()
	h := newLinkedFixture(t)
	for i := 3; i <= 5; i++ {
		version := fmt.Sprintf("%d.0.0", i)
		h.pushChart("linked", version, configMap(fmt.Sprint("v", i)))
		h.change("linked", func(a *v1alpha1.ZaentrumAddon) { a.Spec.RevisionHistoryLimit = 2 })
		h.setLink(h.addon("linked", "linked", version).Spec.Chart, fmt.Sprint("v", i))
	}
	h.waitFor("the Secret to be deleted", func() bool { return len(h.urlSecrets()) == 0 })
}
