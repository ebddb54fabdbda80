package addon_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
)

func TestRegistry_OutageKeepsAddonReady(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.registry.Close()
	h.stop()
	h.start() // the archive survives a restart
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { metav1.SetMetaDataAnnotation(&a.ObjectMeta, "look", "again") })
	h.eventually(func() string {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(t.Context(), h.key("example"), a))
		if a.Status.Phase != v1alpha1.PhaseReady {
			return string(a.Status.Phase) + ": " + a.Status.Message
		}
		if !strings.Contains(a.Status.Message, "registry") {
			return "the message does not say that the registry is down: " + a.Status.Message
		}
		return ""
	})
}

func TestRegistry_StandbyPrefetchesCharts(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.elect = true })
	h.pushChart("tidy", "1.0.0", configMap("tidy"))
	h.create(h.addon("tidy", "tidy", "1.0.0"), v1alpha1.PhaseReady)
	first := h.stop
	h.stop = h.startOperator(t.TempDir())
	h.eventually(func() string {
		if h.counting.fetched.Load() == 0 {
			return "the standby replica fetched nothing"
		}
		return ""
	})
	h.registry.Close()
	first()
	h.waitMessage("tidy", v1alpha1.PhaseReady, chart.AtHand)
}

func TestRegistry_SlowDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withDefaultFetchWait)
	for i := range 20 {
		a := h.addon(fmt.Sprintf("slow%d", i), "", "1.0.0")
		a.Spec.Chart.Ref = "oci://" + h.slow + "/charts/" + a.Name
		h.must(h.Create(t.Context(), a))
	}
	h.waitMessage("slow0", "", "waiting for the registry")
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	if got := h.getAddon("slow0").Status; got.Phase != "" {
		t.Errorf("planned only after the slow fetches had timed out: %s", got.Message)
	}
}
