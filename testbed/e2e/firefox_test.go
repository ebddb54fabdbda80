package e2e

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

// firefox drives the system's Firefox through its Marionette protocol. Playwright needs commands that Firefox ESR lacks.
type firefox struct {
	h      *harness
	conn   net.Conn
	reader *bufio.Reader
}

// firefoxPreferences send all requests, except those for loopback, to a proxy that refuses them.
const firefoxPreferences = `user_pref("marionette.port", %s);
user_pref("network.proxy.type", 1);
user_pref("network.proxy.http", "127.0.0.1");
user_pref("network.proxy.ssl", "127.0.0.1");
user_pref("network.proxy.http_port", %[2]d);
user_pref("network.proxy.ssl_port", %[2]d);
user_pref("network.proxy.allow_bypass", false);
user_pref("network.proxy.failover_direct", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.trr.mode", 5);
`

func startFirefox(h *harness) *firefox {
	h.Helper()
	f, p := &firefox{h: h}, newLocalProgram(h.T)
	proxy := httptest.NewServer(http.NotFoundHandler())
	h.Cleanup(proxy.Close)
	preferences := fmt.Appendf(nil, firefoxPreferences, p.port, proxy.Listener.Addr().(*net.TCPAddr).Port)
	h.must(os.WriteFile(filepath.Join(p.dir, "user.js"), preferences, 0o600))
	process, err := bed.Run(h.ctx, testbed.Program{
		Name: "firefox-" + p.port, Path: p.value(exec.LookPath(cmp.Or(os.Getenv("FIREFOX"), "firefox-esr"))),
		Args: []string{"--headless", "--marionette", "--no-remote", "--profile", p.dir}, Env: []string{"HOME=" + p.dir},
		Ready: func(ctx context.Context) (err error) {
			f.conn, err = (&net.Dialer{}).DialContext(ctx, "tcp", p.address)
			return err
		},
	})
	h.must(err)
	h.Cleanup(func() { _ = process.Stop() })
	context.AfterFunc(h.ctx, func() { _ = f.conn.Close() })
	f.reader = bufio.NewReader(f.conn)
	f.read(new(any)) // the greeting
	f.must("NewSession", map[string]any{})
	return f
}

func (f *firefox) read(into any) {
	f.h.Helper()
	var size int
	_, err := fmt.Fscanf(f.reader, "%d:", &size)
	f.h.must(err)
	message := make([]byte, size)
	_, err = io.ReadFull(f.reader, message)
	f.h.must(err)
	f.h.must(json.Unmarshal(message, into))
}

func (f *firefox) call(command string, parameters map[string]any) (result, failure map[string]any) {
	f.h.Helper()
	message, err := json.Marshal([]any{0, 1, "WebDriver:" + command, parameters})
	f.h.must(err)
	_, err = fmt.Fprintf(f.conn, "%d:%s", len(message), message)
	f.h.must(err)
	f.read(&[]any{nil, nil, &failure, &result})
	return result, failure
}

func (f *firefox) must(command string, parameters map[string]any) map[string]any {
	f.h.Helper()
	result, failure := f.call(command, parameters)
	if failure != nil {
		f.h.Fatalf("Firefox: %s: %v", command, failure)
	}
	return result
}

func (f *firefox) open(url string) { f.must("Navigate", map[string]any{"url": url}) }

func (f *firefox) newTab() {
	f.must("SwitchToWindow", f.must("NewWindow", map[string]any{"type": "tab"}))
}

// until runs a script with one argument until it returns true. A script fails while the page navigates.
func (f *firefox) until(script, argument string) {
	f.h.Helper()
	wait.For(f.h, "Firefox has "+argument, func() error {
		result, _ := f.call("ExecuteScript", map[string]any{"script": script, "args": []string{argument}})
		return wait.Equal(result["value"], true)
	})
}

func (f *firefox) waitFor(heading string) {
	f.h.Helper()
	f.until("return document.querySelector('h1')?.textContent === arguments[0]", heading)
}

func (f *firefox) click(label string) {
	f.h.Helper()
	f.until(`const found = [...document.querySelectorAll('a, button')].find((e) => e.textContent === arguments[0])
		if (found) window.setTimeout(() => found.click())
		return found !== undefined`, label)
}
