package e2e

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidc"
)

// TestPage_DownDuringChange updates two addons to a pod that never becomes ready. Only the one with Recreate is down.
func TestPage_DownDuringChange(t *testing.T) {
	slow(t)
	const id = "addon-degraded/recreated"
	const listedAfter = 2 * time.Minute

	var notified atomic.Bool
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // the server may be stopping
		if strings.Contains(string(body), id) {
			notified.Store(true)
		}
	}))
	t.Cleanup(receiver.Close)
	secret := t.TempDir()
	if err := os.WriteFile(filepath.Join(secret, "webhook"), []byte(receiver.URL), 0o600); err != nil {
		t.Fatal(err)
	}

	args := []string{"--notification-dir", secret, "--notification-delay=2s"}
	strategies := map[string]string{"recreated": "Recreate", "gradual": "RollingUpdate"}
	for name := range strategies {
		manifest := fmt.Sprintf(`{"service":%q,"kind":"addon","version":"1.0.0"}`, name)
		args = append(args, "--resolve", name+"="+serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": manifest}))
	}
	h := newPageHarness(t, oidc.Options{}, args...)
	h.signIn(0, nil, h.withCode(func(code string) error { return h.provider.ApproveDevice(code, "admin") }), "--device")
	for name, strategy := range strategies {
		deployment := strings.Replace(faultyDeployment, "  selector:", "  strategy: {type: "+strategy+"}\n  selector:", 1)
		h.pushFaulty(name, deployment, "")
		h.zae(0, "addon", "add", h.ref(name)+":1.0.0", "--set-secret", "database.url=env:DATABASE_URL", "--yes", "--wait")
	}

	h.zae(0, "addon", "upgrade", "gradual", "--set", "fault=never-ready", "--yes")
	start := time.Now()
	h.zae(0, "addon", "upgrade", "recreated", "--set", "fault=never-ready", "--yes")
	problems := func() string {
		return string(httpGet(h.harness, h.URL+"/api/portal/problems", h.control.token("admin", "zae")))
	}
	wait.Within(h, listedAfter+wait.Timeout, id+" is listed", func() error { return wait.Contains(problems(), id) })
	if elapsed := time.Since(start); elapsed < listedAfter-time.Second { // the status has whole seconds
		t.Errorf("%s was listed after %s, want at least %s", id, elapsed, listedAfter)
	}

	listed := h.zae(0, "problem", "list")
	t.Log(listed.Stdout)
	h.checkOutput(listed, `outage +addon recreated is down: people cannot use the application`, "zae addon logs recreated")
	for _, unwanted := range []string{"gradual", "rollback"} {
		h.must(wait.NotContains(listed.Stdout, unwanted))
	}
	h.zae(0, "check", "--strict")
	h.must(wait.Equal(h.get("zaddon/recreated", ".status.phase"), "Installing"))

	h.browse("down.test.ts")
	if notified.Load() {
		t.Errorf("a notification about %s was sent while its pod was starting", id)
	}

	t.Log("a failing pod turns it into the warning")
	h.kubectl("annotate", "pod", "-l", "zaentrum.io/addon=recreated", "--overwrite", "testbed.zaentrum.io/fault=crash-loop")
	wait.For(h, "the warning is sent", func() error { return wait.Equal(notified.Load(), true) })
	h.zae(1, "check", "--strict")
	h.checkOutput(h.zae(0, "problem", "list"), "zae addon rollback recreated", id)
	h.zae(0, "addon", "rollback", "recreated", "--yes", "--wait")
	wait.For(h, id+" has ended", func() error { return wait.NotContains(problems(), id) })
}
