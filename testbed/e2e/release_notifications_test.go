package e2e

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// releaseOldID is the only problem that an upgrade is meant to end. Whether it exists depends on today's date.
const releaseOldID = "release-old/zae"

// fakeWebhook receives the API server's notifications while it is enabled.
type fakeWebhook struct {
	url string
	// secretDir stands in for the mounted Secret, which the API server reads before each delivery.
	secretDir string

	mu sync.Mutex
	// events has "started ID" or "ended ID" for each problem in each message.
	events []string
}

func newFakeWebhook(t *testing.T) *fakeWebhook {
	t.Helper()
	w := &fakeWebhook{secretDir: t.TempDir()}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var message struct{ Started, Ended []struct{ ID string } }
		if err := json.NewDecoder(r.Body).Decode(&message); err != nil {
			t.Errorf("the webhook's body: %v", err)
		}
		w.record("started", message.Started)
		w.record("ended", message.Ended)
	}))
	t.Cleanup(server.Close)
	w.url = server.URL
	return w
}

func (w *fakeWebhook) apiArgs() []string {
	return []string{"--notification-dir", w.secretDir, "--notification-delay=2s"}
}

func (w *fakeWebhook) enable() error {
	return os.WriteFile(filepath.Join(w.secretDir, "webhook"), []byte(w.url), 0o600)
}

func (w *fakeWebhook) disable() error { return os.Remove(filepath.Join(w.secretDir, "webhook")) }

func (w *fakeWebhook) record(event string, problems []struct{ ID string }) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, problem := range problems {
		if problem.ID != releaseOldID {
			w.events = append(w.events, event+" "+problem.ID)
		}
	}
}

func (w *fakeWebhook) received() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.events)
}

// open returns the sorted IDs of the problems whose start was received, but not their end.
func (w *fakeWebhook) open() string {
	var ids []string
	for _, event := range w.received() {
		if id, started := strings.CutPrefix(event, "started "); started {
			ids = append(ids, id)
		} else {
			ids = slices.DeleteFunc(ids, func(id string) bool { return event == "ended "+id })
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

// notifiableProblems returns the sorted IDs of the listed problems that cause a notification.
func (h *harness) notifiableProblems() string {
	h.Helper()
	var list struct {
		Problems []struct{ ID, Severity string }
	}
	h.must(json.Unmarshal(httpGet(h, h.URL+"/api/portal/problems", h.token("admin", "zae")), &list))

	var ids []string
	for _, problem := range list.Problems {
		ignored := problem.ID == releaseOldID || problem.ID == "notifications-failing/zae"
		if problem.Severity != "info" && !ignored {
			ids = append(ids, problem.ID)
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

// recordNotifications waits until the release has reported the lasting problems. The function that it returns checks that
// the upgraded API server neither repeats nor resolves them, and reports no new one.
//
// The webhook is disabled in between. The test's delay is so short that it would report the restarts themselves, which
// the default delay of three minutes does not.
func (h *harness) recordNotifications(webhook *fakeWebhook) (check func()) {
	h.Helper()
	h.must(webhook.enable())
	var reported string
	wait.For(h, "the release has reported its problems", func() error {
		reported = h.notifiableProblems()
		return wait.Equal(webhook.open(), reported)
	})
	h.must(webhook.disable())
	if reported == "" {
		h.Fatal("the release has reported no problem that the upgrade could repeat")
	}
	h.Log("the release has reported " + reported)
	count := len(webhook.received())

	return func() {
		h.Helper()
		wait.For(h, "the upgrade has neither caused nor ended a problem", func() error {
			return wait.Equal(h.notifiableProblems(), reported)
		})
		h.must(webhook.enable())

		// Anything that the upgrade made due is sent no later than this new problem.
		const marker = "started addon-failed/marker"
		h.apply("---\n{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: marker}, " +
			"spec: {chart: {ref: '" + h.ref("absent") + "', version: 1.0.0}}}")
		var sent []string
		wait.For(h, "the new problem is reported", func() error {
			sent = webhook.received()[count:]
			return wait.That(slices.Contains(sent, marker), "the webhook has received %q", sent)
		})
		if len(sent) > 1 {
			h.Errorf("after the upgrade, the webhook received %q, want only %q", sent, marker)
		}

		h.must(webhook.disable())
		h.kubectl("delete", "zaddon/marker", "--timeout="+wait.Timeout.String())
	}
}
