package e2e

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/stack"
)

// control is the server through which browser tests inject faults and act as other users.
type control struct {
	h        *pageHarness
	url      string
	mu       sync.Mutex       // serializes commands
	operator *testbed.Process // most recently started
	started  int
}

// command mirrors Command in web/e2e/testbed.ts.
type command struct {
	Do     string          `json:"do"`
	Args   []string        `json:"args"`
	Method string          `json:"method"`
	Path   string          `json:"path"`
	Body   json.RawMessage `json:"body"`
	Name   string          `json:"name"`
	Mode   string          `json:"mode"`
	User   string          `json:"user"`
}

func serveControl(h *pageHarness) *control {
	c := &control{h: h, operator: h.Operator}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var o command
		doc := map[string]any{}
		if err := json.NewDecoder(r.Body).Decode(&o); err != nil {
			doc["error"] = err.Error()
		} else if err := c.do(o, doc); err != nil {
			doc["error"] = err.Error()
		}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(doc); err != nil {
			h.Error(err)
		}
	}))
	h.Cleanup(server.Close)
	c.url = server.URL
	return c
}

// do runs a command. It is not on the test's goroutine, so it must not call Fatal.
func (c *control) do(o command, result map[string]any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	h := c.h
	switch o.Do {
	case "ingress":
		return h.ingress.setMode(o.Mode)
	case "cut":
		result["cut"] = h.ingress.cut()
	case "operator-stop":
		return c.operator.Stop()
	case "operator-start":
		if c.operator.Running() {
			return nil
		}
		c.started++
		another, err := h.AddOperator(h.ctx, stack.OperatorOptions{Name: fmt.Sprintf("operator-%d-of-%s", c.started, h.Namespace)})
		if err != nil {
			return err
		}
		c.operator = another.Process
	case "zae":
		env := []string{"DATABASE_URL=" + h.canary, "EARLIER_PASSWORD=an-earlier-password", "ZAE_TOKEN=" + c.token("admin", "zae")}
		r, err := h.Zae(h.ctx, stack.Call{Args: o.Args, Env: env})
		if err != nil {
			return err
		}
		h.record(r.Stdout, r.Stderr)
		result["exit"], result["stdout"], result["stderr"] = r.Exit, r.Stdout, r.Stderr
	case "api":
		r, err := h.tryRequest(http.DefaultClient, c.token("admin", "zaentrum-web"), o.Method, o.Path, string(o.Body))
		result["status"], result["body"] = r.status, r.doc
		return err
	case "kubectl":
		out, err := h.Kubectl(h.ctx, "", o.Args...)
		result["out"] = out
		return err
	case "secret-holds":
		holds, err := h.secretHolds(o.Name, o.Path)
		result["holds"] = holds
		return err
	case "end-sessions":
		h.provider.EndSessions(o.User)
	default:
		return fmt.Errorf("unknown command %q", o.Do)
	}
	return nil
}

func (c *control) token(user, client string) string {
	token, err := c.h.provider.Token(user, client)
	if err != nil {
		c.h.Error(err)
	}
	return token
}

// TestPage_Control tests the control server and the ingress proxy without a browser.
func TestPage_Control(t *testing.T) {
	slow(t)
	h := newPageHarness(t, oidc.Options{})
	send := func(body string) map[string]any {
		t.Helper()
		resp, err := http.Post(h.control.url, "application/json", strings.NewReader(body)) //nolint:noctx // in-process server
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		var doc map[string]any
		if err := json.NewDecoder(resp.Body).Decode(&doc); err != nil {
			t.Fatal(err)
		}
		return doc
	}
	if got := send(`{"do":"api","method":"POST","path":"/api/portal/addon-charts","body":{"chart":"` + h.ref("tiny") + `","version":"1.0.0"}}`); got["status"] != 202.0 {
		t.Errorf("%v", got)
	}
	if got := send(`{"do":"nothing"}`); got["error"] == nil {
		t.Errorf("%v", got)
	}
	if got := send(`{"do":"secret-holds","name":"tiny","path":"a.b"}`); got["holds"] != false {
		t.Errorf("%v", got)
	}
	h.waitPhase("tiny", "Planned")
	if got := send(`{"do":"operator-stop"}`); got["error"] != nil || h.Operator.Running() {
		t.Errorf("%v", got)
	}
	send(`{"do":"api","method":"POST","path":"/api/portal/addon-charts/tiny/install"}`)
	if got := send(`{"do":"operator-start"}`); got["error"] != nil {
		t.Errorf("%v", got)
	}
	h.waitPhase("tiny", "Ready")
	// A buffered stream delivers events until it is cut.
	token, err := h.provider.Token("admin", "zaentrum-web")
	if err != nil {
		t.Fatal(err)
	}
	send(`{"do":"ingress","mode":"buffer"}`)
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.ingress.url+"/api/portal/addons/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	lines := bufio.NewReader(resp.Body)
	for line := ""; line != "event: addons\n"; {
		if line, err = lines.ReadString('\n'); err != nil {
			t.Fatal(err)
		}
	}
	if got := send(`{"do":"cut"}`); got["cut"] != 1.0 {
		t.Errorf("%v", got)
	}
	// If the stream stayed open, this would block until the test's context expires.
	if _, err := io.Copy(io.Discard, lines); err == nil || h.ctx.Err() != nil {
		t.Errorf("the stream was not aborted: %v", err)
	}
	send(`{"do":"ingress","mode":"down"}`)
	if _, err := http.Get(h.ingress.url + pagePath); err == nil { //nolint:noctx,bodyclose // no response is expected
		t.Error("the ingress responds while it is down")
	}
	send(`{"do":"ingress","mode":"pass"}`)
}
