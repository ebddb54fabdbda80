package e2e

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// Each test causes problems, runs the command that the list names for each, and waits for its end.

// nextCommand returns the command of a problem's next step, or "" if the problem is not listed.
func (h *harness) nextCommand(id string) string {
	h.Helper()
	var list struct {
		Problems []struct {
			ID   string
			Next struct{ Command string }
		}
	}
	h.must(json.Unmarshal(httpGet(h, h.URL+"/api/portal/problems", h.token("admin", "zae")), &list))
	for _, problem := range list.Problems {
		if problem.ID == id {
			return problem.Next.Command
		}
	}
	return ""
}

// awaitProblem waits until a problem is listed, and returns the arguments of its command.
func (h *harness) awaitProblem(id string) []string {
	h.Helper()
	var command string
	wait.For(h, id+" is listed", func() error {
		command = h.nextCommand(id)
		return wait.NotEqual(command, "")
	})
	return strings.Fields(command)[1:]
}

// followStep waits until a problem is listed, and runs its command, which must succeed.
func (h *harness) followStep(id string, flags ...string) stack.Result {
	h.Helper()
	return h.zae(0, append(h.awaitProblem(id), flags...)...)
}

func (h *harness) awaitEnd(id string) {
	h.Helper()
	wait.For(h, id+" has ended", func() error { return wait.Equal(h.nextCommand(id), "") })
}

func TestProblems_Addon(t *testing.T) {
	var repaired atomic.Bool
	manifest := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if !repaired.Load() {
			w.WriteHeader(http.StatusInternalServerError)
		}
		_, _ = io.WriteString(w, `{"service":"diary","kind":"addon","version":"1.0.0"}`)
	}))
	t.Cleanup(manifest.Close)
	h := newHarnessWith(t, options{apiArgs: []string{"--update-interval=1s", "--resolve", "diary=" + manifest.Listener.Addr().String()}})
	r := h.installUpdated("diary")

	h.checkOutput(h.followStep("addon-unregistered/diary"), `\b500\b`)
	repaired.Store(true)
	h.awaitEnd("addon-unregistered/diary")

	r.patchSpec(map[string]any{"chart": map[string]string{"version": "9.9.9"}})
	h.awaitProblem("addon-failed/diary")
	h.checkOutput(h.zae(0, "problem", "list"), "not found")
	h.followStep("addon-failed/diary", "--yes", "--wait")
	h.awaitEnd("addon-failed/diary")

	r.release("1.0.1", "fault: none", "fault: image-pull", "  strategy:", "  progressDeadlineSeconds: 2\n  strategy:")
	r.run(0, "upgrade --version 1.0.1 --yes")
	h.awaitProblem("addon-degraded/diary")
	wait.For(h, "the problem names the pod's failure", func() error { // the short deadline can pass before the pod exists
		listed := h.zae(0, "problem", "list", "-o", "json").Stdout
		return wait.Equal(strings.Contains(listed, `"reason": "ImagePullBackOff"`), true)
	})
	h.checkOutput(h.zae(0, "addon", "status", "diary"), "zae addon rollback diary")
	h.checkOutput(h.zae(0, "check"), "addon diary is down") // a script can go on to repair it
	h.zae(1, "check", "--strict")
	h.followStep("addon-degraded/diary", "--yes", "--wait")
	h.awaitEnd("addon-degraded/diary")
	r.wantRunning("1.0.0 info")

	r.release("1.1.0", movedMount...)
	r.run(0, "auto-update --range ~1.1")
	h.checkOutput(h.followStep("update-held/diary", "--yes", "--delete-data", "--wait"), "/var/lib/app")
	h.awaitEnd("update-held/diary")
	r.wantRunning("1.1.0 info")

	t.Log("a client is killed before it confirms its change")
	r.release("1.2.0", movedMount...)
	r.patchSpec(map[string]any{"suspend": true, "chart": map[string]string{"version": "1.2.0"}})
	h.awaitProblem("change-pending/diary")
	h.checkOutput(h.zae(0, "check"), "addon diary is suspended with an unconfirmed change")
	h.followStep("change-pending/diary", "--yes", "--wait")
	h.awaitEnd("change-pending/diary")
}

func TestProblems_Operator(t *testing.T) {
	slow(t)
	registry := serveFaultyRegistry(t)
	h := newHarnessWith(t, options{
		operatorArgs: []string{"--allow-loopback-registry", registry.Addr()}, apiArgs: []string{"--allow-loopback-registry", registry.Addr()},
	})
	h.login()
	h.publishTo(registry.Addr(), "contested", "1.0.0", "first")
	h.publishTo(registry.Addr(), "contested", "1.1.0", "second")
	h.zae(0, "addon", "add", "oci://"+registry.Addr()+"/charts/contested:1.0.0", "--yes")
	h.waitPhase("contested", "Ready")

	registry.set(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.WriteHeader(http.StatusServiceUnavailable)
	})
	h.kubectl("patch", "zaddon/contested", "--type=merge", "-p", `{"spec":{"chart":{"version":"1.1.0"}}}`)
	h.checkOutput(h.followStep("registry-failed/"+registry.Addr()), `\b503\b`)
	h.zae(1, "check")
	registry.set(nil)
	h.awaitEnd("registry-failed/" + registry.Addr())
	h.waitField("cm/contested", ".data.mark", "second")

	t.Log("a second controller applies the addon's Service")
	service := `{apiVersion: v1, kind: Service, spec: {selector: {app: contested}, ports: [{port: 80}]}, metadata: {name: contested,
		labels: ` + h.get("svc/contested", ".metadata.labels") + `, ownerReferences: ` + h.get("svc/contested", ".metadata.ownerReferences") + `}}`
	wait.For(h, "the operator notices it", func() error {
		_, err := h.Kubectl(h.ctx, "---\n"+service, "apply", "--server-side", "--field-manager=zaentrum-addon", "-f", "-")
		h.must(err)
		return wait.NotEqual(h.nextCommand("addon-unmanaged/contested"), "")
	})
	h.checkOutput(h.followStep("addon-unmanaged/contested"), "stop one of the two controllers", "on restart")
	h.must(h.Operator.Stop())
	h.awaitProblem("component-down/zae-operator")
	h.must(h.Operator.Start(h.ctx))
	h.awaitEnd("component-down/zae-operator")
	h.awaitEnd("addon-unmanaged/contested")
	h.zae(0, "check")
}

var recordedYear = regexp.MustCompile(`("(?:creationTimestamp|lastTransitionTime|installedAt)":")\d{4}`)

// backdatingWriter moves the times in each line of JSON into the past.
type backdatingWriter struct {
	http.ResponseWriter
	partial []byte
}

func (w *backdatingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *backdatingWriter) Write(data []byte) (int, error) {
	w.partial = append(w.partial, data...)
	end := bytes.LastIndexByte(w.partial, '\n') + 1
	_, err := w.ResponseWriter.Write(recordedYear.ReplaceAll(w.partial[:end], []byte("${1}2000")))
	w.partial = w.partial[end:]
	return len(data), err
}

// backdateAddons makes every state of an addon appear to have lasted for years.
func backdateAddons(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/zaentrumaddons") {
			r.Header.Del("Accept-Encoding")
			w = &backdatingWriter{ResponseWriter: w}
		}
		next.ServeHTTP(w, r)
	})
}

func TestProblems_LastingStates(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{apiProxy: backdateAddons})
	r := h.installUpdated("lasting")

	r.release("1.0.1", "fault: none", "fault: never-ready", "  strategy:", "  progressDeadlineSeconds: 86400\n  strategy:")
	r.run(0, "upgrade --version 1.0.1 --yes", "No backup is taken first")
	wait.For(h, "the status names the cause", func() error { return wait.Contains(h.zae(0, "addon", "status", "lasting").Stdout, "0/1") })
	h.followStep("addon-stuck/lasting", "--yes")
	r.waitHealthy()
	h.awaitEnd("addon-stuck/lasting")

	// Simulated pods cannot copy a database, so the test makes and withdraws the request of the services controller.
	const request = "zaentrum-addon-lasting-copy"
	h.apply("---\n{apiVersion: v1, kind: Secret, metadata: {name: " + request +
		", labels: {zaentrum.io/addon: lasting}, annotations: {zaentrum.io/stop: 'postgres/main:1'}}}")
	h.checkOutput(h.followStep("addon-stopped/lasting"), "postgres/main", "zae service update")
	h.kubectl("delete", "secret", request)
	h.awaitEnd("addon-stopped/lasting")
	h.waitField("deploy/lasting", ".status.readyReplicas", "1")
}

func TestProblems_Destinations(t *testing.T) {
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/deleted":
			_, _ = io.WriteString(w, "OK (not found)") // as Healthchecks.io does
		case "/mistyped":
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(receiver.Close)
	secret := t.TempDir()
	h := newHarnessWith(t, options{apiArgs: []string{"--notification-dir", secret, "--notification-delay=1s"}})
	setURL := func(key, path string) {
		h.must(os.WriteFile(filepath.Join(secret, key), []byte(receiver.URL+path), 0o600))
	}
	repair := func(id, key, cause string) {
		step := h.awaitProblem(id)
		h.checkOutput(h.zae(1, step...), cause)
		setURL(key, "/valid")
		h.checkOutput(h.zae(0, step...), "delivered: .*"+key)
		h.awaitEnd(id)
	}
	h.login()
	setURL("heartbeat", "/deleted")
	repair("heartbeat-failing/zae", "heartbeat", "does not know this check")
	setURL("ntfy", "/mistyped")
	// An addon that fails is something to send.
	h.apply("---\n{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: absent}, spec: {chart: {ref: '" + h.ref("absent") + "', version: 1.0.0}}}")
	repair("notifications-failing/zae", "ntfy", "status 404")
}
