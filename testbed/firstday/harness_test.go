package firstday

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed/internal/debian"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/stack"
)

// harness is a user's machine and, after serve, an API server at url.
type harness struct {
	*testing.T
	ctx           context.Context
	zae, dir, url string
	env           []string
	// transport and approve sign in at the provider. approve defaults to submitting its forms.
	transport http.RoundTripper
	approve   func(address, user string) error
	stopAPI   func()
}

func newHarness(t *testing.T) *harness {
	t.Helper()
	h := &harness{T: t, dir: t.TempDir(), stopAPI: func() {}}
	h.zae = tier.Zae(t, "test-testbed")
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)
	h.ctx, h.url = ctx, "http://"+h.freeAddress()
	h.env = []string{"HOME=" + h.dir, "PATH=" + os.Getenv("PATH"), "ZAE_SESSIONS=file", "BROWSER=true"}
	h.approve = func(address, user string) error { return oidcprovider.SignIn(ctx, h.transport, address, user) }
	return h
}

func (h *harness) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

func (h *harness) freeAddress() string {
	h.Helper()
	listener, err := new(net.ListenConfig).Listen(h.Context(), "tcp4", "127.0.0.1:0")
	h.must(err)
	defer listener.Close()
	return listener.Addr().String()
}

func (h *harness) write(name, text string) string {
	h.Helper()
	path := filepath.Join(h.dir, name)
	h.must(os.MkdirAll(filepath.Dir(path), 0o700))
	h.must(os.WriteFile(path, []byte(text), 0o600))
	return path
}

// start runs a server until stop is called or the test ends, and waits until it listens on address.
func (h *harness) start(address string, args ...string) (stop func()) {
	h.Helper()
	log, err := os.CreateTemp(h.dir, "log")
	h.must(err)
	defer log.Close()
	cmd := exec.Command(args[0], args[1:]...) //nolint:noctx // stop ends it
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = h.dir, h.env, log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	h.must(cmd.Start())
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait() // the log has the reason
		close(exited)
	}()
	stop = func() {
		_ = cmd.Process.Kill() // it may have exited
		<-exited
	}
	h.Cleanup(func() {
		stop()
		if text, _ := os.ReadFile(log.Name()); h.Failed() {
			h.Logf("%s:\n%s", filepath.Base(args[0]), text)
		}
	})
	wait.For(h, args[0]+" listens", func() error {
		select {
		case <-exited:
			h.Fatalf("%s exited", args[0])
		default:
		}
		conn, err := new(net.Dialer).DialContext(h.ctx, "tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	return stop
}

// program returns the path of a file in a Debian package.
func (h *harness) program(pkg, path string) string {
	h.Helper()
	root, err := debian.Unpack(h.ctx, h.Output(), pkg)
	h.must(err)
	return filepath.Join(root, path)
}

var signInURL = regexp.MustCompile(`^  (?:or open )?(https?://\S+)`)

// runAs runs zae. If it prints a sign-in URL, runAs signs in there as user.
func (h *harness) runAs(user string, args ...string) stack.Result {
	h.Helper()
	cmd := exec.CommandContext(h.ctx, h.zae, args...)
	var stdout, stderr strings.Builder
	cmd.Dir, cmd.Env, cmd.Stdout = h.dir, append(slices.Clone(h.env), "ZAE_URL="+h.url), &stdout
	pipe, err := cmd.StderrPipe()
	h.must(err)
	h.must(cmd.Start())
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		fmt.Fprintln(&stderr, lines.Text())
		if match := signInURL.FindStringSubmatch(lines.Text()); match != nil {
			if err := h.approve(match[1], user); err != nil {
				fmt.Fprintln(&stderr, "the browser failed:", err)
				_ = cmd.Process.Kill() // it would wait until the sign-in times out
			}
		}
	}
	_ = cmd.Wait() // the result has the exit code
	return stack.Result{Args: args, Exit: cmd.ProcessState.ExitCode(), Stdout: stdout.String(), Stderr: stderr.String()}
}

// run runs zae with space-separated arguments, and checks its exit code and output.
func (h *harness) run(exit int, args string, want ...string) stack.Result {
	h.Helper()
	return h.expect(h.runAs("admin", strings.Fields(args)...), exit, want...)
}

func (h *harness) expect(r stack.Result, exit int, want ...string) stack.Result {
	h.Helper()
	if r.Exit != exit {
		h.Fatalf("want exit %d: %s", exit, r)
	}
	for _, text := range want {
		if !strings.Contains(strings.Join(strings.Fields(r.Stdout+r.Stderr), " "), text) {
			h.Errorf("missing %q in %s", text, r)
		}
	}
	return r
}

// serve runs zae install --export with the flags and, if that succeeds, starts the API server with the arguments of the
// exported Deployment. It replaces a running server.
func (h *harness) serve(flags ...string) stack.Result {
	h.Helper()
	r := h.runAs("", append([]string{"install", "--export=objects", "--image", "zae", "--url", h.url}, flags...)...)
	if r.Exit != 0 {
		return r
	}
	for document := range strings.SplitSeq(r.Stdout, "\n---\n") {
		var object struct {
			Kind     string
			Metadata struct{ Name string }
			Spec     struct {
				Template struct {
					Spec struct{ Containers []struct{ Args []string } }
				}
			}
		}
		h.must(yaml.Unmarshal([]byte(document), &object))
		if object.Kind == "Deployment" && object.Metadata.Name == "zae-api" {
			h.stopAPI()
			address := strings.TrimPrefix(h.url, "http://")
			local := []string{"--namespace=zaentrum", "--listen=" + address, "--metrics-addr=", "--database=registry.db"}
			h.stopAPI = h.start(address, slices.Concat([]string{h.zae}, object.Spec.Template.Spec.Containers[0].Args, local)...)
		}
	}
	wait.For(h, "the API server is ready", func() error {
		req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.url+"/api/portal/cli/discovery", nil)
		h.must(err)
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		defer res.Body.Close()
		return wait.Equal(res.StatusCode, http.StatusOK)
	})
	return r
}

func (h *harness) startProvider(o oidcprovider.Options) (_ *oidcprovider.Provider, issuer string) {
	h.Helper()
	o.PortalURL = cmp.Or(o.PortalURL, h.url)
	p, err := oidcprovider.Start(h.ctx, o)
	h.must(err)
	h.Cleanup(p.Stop)
	return p, "http://" + p.Addr
}

var expiry = regexp.MustCompile(`"expiry": ?"[^"]*"`)

// expireSession makes the next command refresh the stored session.
func (h *harness) expireSession() {
	h.Helper()
	const name = ".config/zae/sessions.json"
	text, err := os.ReadFile(filepath.Join(h.dir, name))
	h.must(err)
	if !expiry.Match(text) {
		h.Fatal("there is no session")
	}
	h.write(name, expiry.ReplaceAllString(string(text), `"expiry":"2001-01-01T00:00:00Z"`))
}

// visitPage signs in on the settings page with Chromium, has it refresh the session, and returns the text that it shows.
func (h *harness) visitPage(user string) string {
	h.Helper()
	text, err := oidcprovider.VisitPage(h.ctx, oidcprovider.Visit{PortalURL: h.url, User: user})
	h.must(err)
	return text
}
