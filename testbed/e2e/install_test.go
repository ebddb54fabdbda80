package e2e

import (
	"net/http"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestInstall_RejectsStalePlan(t *testing.T) {
	h := newHarness(t)
	h.login()
	const name, path = "moving-plan", "/api/portal/addon-charts/moving-plan"
	h.publish(name, "1.0.0", "one")
	h.api(http.StatusAccepted, "admin", http.MethodPost, "/api/portal/addon-charts", map[string]any{"chart": h.ref(name), "version": "1.0.0"})
	h.waitPhase(name, "Planned")
	_, etag, doc := h.requestIfMatch(http.MethodGet, path, "")
	if etag == "" {
		t.Fatal("no ETag")
	}
	if _, again, _ := h.requestIfMatch(http.MethodGet, path, ""); again != etag {
		t.Errorf("the ETag of an unchanged plan changed from %s to %s", etag, again)
	}

	// The tag moves, and the next reconcile plans the new content at the same generation.
	two := h.publish(name, "1.0.0", "two")
	h.kubectl("annotate", "zaddon/"+name, "reconcile=1")
	wait.For(h, "the new content is planned", func() error { return wait.Equal(h.get("zaddon/"+name, ".status.plan.chart.digest"), two) })
	status, _, problem := h.requestIfMatch(http.MethodPost, path+"/install", etag)
	if status != http.StatusConflict || problem["code"] != "conflict" {
		t.Errorf("install with the stale ETag: %d %v", status, problem)
	}
	if got := h.get("zaddon/"+name, ".spec.suspend"); got != "true" {
		t.Error("the resource was written to")
	}

	_, now, newer := h.requestIfMatch(http.MethodGet, path, "")
	if newer["generation"] != doc["generation"] {
		t.Errorf("generations %v and %v", doc["generation"], newer["generation"])
	}
	if status, _, problem := h.requestIfMatch(http.MethodPost, path+"/install", now); status != http.StatusAccepted {
		t.Fatalf("install with the current ETag: %d %v", status, problem)
	}
	h.waitPhase(name, "Ready")
	if got := h.mark(name); got != "two" {
		t.Errorf("deployed mark = %q", got)
	}
}
