package e2e

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/testbed/internal/pty"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// deskFiles returns the chart of the addon desk. Its Secret shows the deployed version, level and token.
func deskFiles(version string) []tarEntry {
	return []tarEntry{
		{name: "desk/Chart.yaml", text: fmt.Sprintf(`{apiVersion: v2, name: desk, version: %s,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: desk, zaentrum.io/manifest: "{}"}}`, version)},
		{name: "desk/values.yaml", text: "level: default"},
		{name: "desk/values.schema.json", text: `{"required": ["token"], "properties": {
  "level": {"type": "string"},
  "token": {"type": "string", "writeOnly": true}}}`},
		{name: "desk/templates/all.yaml", text: `apiVersion: v1
kind: Service
metadata: {name: desk}
spec: {selector: {app: desk}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: desk}
stringData: {live: "{{ .Chart.Version }} {{ .Values.level }} {{ .Values.token }}"}
`},
	}
}

// deskEnv has the secret inputs of desk, and an editor that sets its level.
var deskEnv = []string{"OLD=old-token", "NEW=new-token", "MINE=my-token", "EDITOR=echo level: mine >"}

// desk is an addon that several people change.
type desk struct{ *harness }

func newDesk(h *harness) desk {
	h.Helper()
	h.login()
	d := desk{h}
	d.release("1.0.0")
	return d
}

func (d desk) release(version string, more ...tarEntry) {
	d.Helper()
	_, _, err := d.PushArchive(d.ctx, tarball(d.T, append(deskFiles(version), more...)...), "desk", version)
	d.must(err)
}

// args expands the arguments after zae addon, in which CHART stands for the chart's reference.
func (d desk) args(command string) []string {
	return strings.Fields("addon " + strings.ReplaceAll(command, "CHART", d.ref("desk")))
}

// deploy runs a command without a terminal, and requires that it succeeds.
func (d desk) deploy(command string) {
	d.Helper()
	r, err := d.Zae(d.ctx, stack.Call{Args: d.args(command + " --yes"), Env: deskEnv})
	d.must(err)
	if r.Exit != 0 {
		d.Fatal(r)
	}
}

func (d desk) exists() bool { return d.get("zaddon/desk", ".metadata.name") != "" }

// state returns the resource and the live Secret. The generation reveals even a write that was reverted.
func (d desk) state() string {
	d.Helper()
	return d.get("zaddon/desk", ".metadata.uid} {.metadata.generation} {.spec") + " " + d.secretValue("desk", "live")
}

func (d desk) waitLive(want string) {
	d.Helper()
	wait.For(d, "the live Secret is "+want, func() error { return wait.Equal(d.secretValue("desk", "live"), want) })
}

// conversation is a command on a terminal.
type conversation struct {
	desk
	cmd      *exec.Cmd
	terminal *os.File
	screen   syncBuffer
	position int // in screen, after the last expected text
	drained  chan struct{}

	// tokenExpired replaces the token of each further request with one that has expired.
	tokenExpired atomic.Bool
}

// converse starts a command on a terminal.
func (d desk) converse(command string) *conversation {
	d.Helper()
	c := &conversation{desk: d, drained: make(chan struct{})}

	c.cmd = exec.CommandContext(d.ctx, d.Binary(), d.args(command)...)
	c.cmd.Env = append(d.Env(), deskEnv...)
	c.cmd.Env = append(c.cmd.Env, "NO_COLOR=1", "TMPDIR="+d.TempDir())
	c.cmd.Env = append(c.cmd.Env, "ZAE_URL="+c.startIngress(), "ZAE_TOKEN="+d.token("admin", "zae"))

	var err error
	c.terminal, err = pty.Start(c.cmd, wideColumns)
	d.must(err)
	d.Cleanup(func() { _ = c.terminal.Close() })

	go func() {
		defer close(c.drained)
		_, _ = io.Copy(&c.screen, c.terminal) // fails when either end is closed
	}()
	return c
}

func (c *conversation) startIngress() string {
	c.Helper()
	expired, err := bed.ExpiredToken("admin", "zae")
	c.must(err)

	target, err := url.Parse(c.URL)
	c.must(err)
	api := httputil.NewSingleHostReverseProxy(target)

	ingress := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c.tokenExpired.Load() {
			r.Header.Set("Authorization", "Bearer "+expired)
		}
		api.ServeHTTP(w, r)
	}))
	c.Cleanup(ingress.Close)
	return ingress.URL
}

func (c *conversation) expect(text string) {
	c.Helper()
	position, found := c.screen.waitFor(text, c.position)
	if !found {
		c.Fatalf("%v did not print %q:\n%s", c.cmd.Args, text, c.screen.String())
	}
	c.position = position
}

func (c *conversation) press(keys string) {
	c.Helper()
	_, err := io.WriteString(c.terminal, keys)
	c.must(err)
}

// finish waits for the command, and returns its exit code, or -1 if it was killed. An unexpected question kills it too.
func (c *conversation) finish() int {
	c.Helper()
	timer := time.AfterFunc(wait.Timeout, func() { _ = c.cmd.Process.Kill() })
	err := c.cmd.Wait()
	<-c.drained
	if !timer.Stop() {
		c.Fatalf("%v did not exit:\n%s", c.cmd.Args, c.screen.String())
	}

	if exit, failed := errors.AsType[*exec.ExitError](err); failed {
		return exit.ExitCode()
	}
	c.must(err)
	return 0
}

// wantExit waits for the command, and checks its exit code and how many plans it printed.
func (c *conversation) wantExit(exit, plans int) {
	c.Helper()
	gotExit := c.finish()
	gotPlans := strings.Count(c.screen.String(), "Plan for desk")
	if gotExit != exit || gotPlans != plans {
		c.Fatalf("%v: exit %d after %d plans, want %d after %d:\n%s", c.cmd.Args, gotExit, gotPlans, exit, plans, c.screen.String())
	}
}

// confirm answers the next plan with yes, after running meanwhile.
func (c *conversation) confirm(meanwhile ...func()) *conversation {
	c.Helper()
	c.expect(planQuestion)
	for _, step := range meanwhile {
		step()
	}
	c.press("y\r")
	return c
}
