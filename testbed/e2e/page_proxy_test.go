package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/stack"
)

// ingress is the reverse proxy that a browser sees the API through. It can do what such proxies do to event streams.
type ingress struct {
	url string

	mu      sync.Mutex
	mode    string // pass, buffer or away
	streams map[int]context.CancelFunc
	opened  int
}

// flushInterval is how long a buffering front holds back what it has.
const flushInterval = 700 * time.Millisecond

func (f *ingress) serve(h *harness, listener net.Listener, api string) {
	h.Helper()
	target, err := url.Parse(api)
	if err != nil {
		h.Fatal(err)
	}
	f.streams = map[int]context.CancelFunc{}
	proxy := &httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(target); r.Out.Host = r.In.Host },
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	server := &httptest.Server{Listener: listener, Config: &http.Server{
		ReadHeaderTimeout: 10 * time.Second,
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			f.mu.Lock()
			mode := f.mode
			f.mu.Unlock()
			if mode == "away" {
				panic(http.ErrAbortHandler)
			}
			if !strings.HasSuffix(r.URL.Path, "/events") {
				proxy.ServeHTTP(w, r)
				return
			}
			ctx, cut := context.WithCancel(r.Context())
			defer cut()
			defer f.track(cut)()
			out := &bufferedStream{ResponseWriter: w, control: http.NewResponseController(w)}
			if mode == "buffer" {
				defer out.startBuffering()()
			}
			proxy.ServeHTTP(out, r.WithContext(ctx))
		}),
	}}
	server.Start()
	f.url = server.URL
	h.Cleanup(func() { f.cut(); server.CloseClientConnections(); server.Close() })
}

// track takes note of an event stream; the function says that it has ended.
func (f *ingress) track(cut context.CancelFunc) func() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.opened++
	id := f.opened
	f.streams[id] = cut
	return func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		delete(f.streams, id)
	}
}

// cut breaks off the event streams that are open, and answers how many.
func (f *ingress) cut() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	n := len(f.streams)
	for id, cut := range f.streams {
		cut()
		delete(f.streams, id)
	}
	return n
}

// setMode sets what the front does from now on.
func (f *ingress) setMode(mode string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch mode {
	case "pass", "buffer", "away":
		f.mode = mode
		return nil
	}
	return fmt.Errorf("no mode %q", mode)
}

// bufferedStream is an event stream on its way, which may be passed on in lumps.
type bufferedStream struct {
	http.ResponseWriter
	control *http.ResponseController

	mu        sync.Mutex
	buffering bool
	buf       []byte
}

func (w *bufferedStream) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.buffering {
		w.buf = append(w.buf, p...)
		return len(p), nil
	}
	return w.ResponseWriter.Write(p)
}

// FlushError is what http.ResponseController calls.
func (w *bufferedStream) FlushError() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.buffering {
		return nil
	}
	return w.control.Flush()
}

// startBuffering holds back what is written, and passes it on every now and then, until the function is called.
func (w *bufferedStream) startBuffering() (stop func()) {
	w.buffering = true
	end := make(chan struct{})
	var all sync.WaitGroup
	all.Go(func() {
		tick := time.NewTicker(flushInterval)
		defer tick.Stop()
		for {
			select {
			case <-end:
				return
			case <-tick.C:
			}
			w.mu.Lock()
			if len(w.buf) > 0 {
				_, err := w.ResponseWriter.Write(w.buf)
				if err == nil {
					err = w.control.Flush()
				}
				_ = err // the browser is gone, and the stream ends with it
				w.buf = nil
			}
			w.mu.Unlock()
		}
	})
	return func() { close(end); all.Wait() }
}

// control is the server that the tests in a browser ask for what is to happen meanwhile.
type control struct {
	h        *pageHarness
	url      string
	mu       sync.Mutex       // one thing at a time
	operator *testbed.Process // the one that was started last
	started  int
}

// command is what a test asks for.
type command struct {
	Do      string          `json:"do"`
	Args    []string        `json:"args"`
	Exit    int             `json:"exit"`
	Method  string          `json:"method"`
	Path    string          `json:"path"`
	Body    json.RawMessage `json:"body"`
	Name    string          `json:"name"`
	Version string          `json:"version"`
	Dir     string          `json:"dir"`
	Mode    string          `json:"mode"`
	User    string          `json:"user"`
	YAML    string          `json:"yaml"`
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

// do does what is asked for. It never ends the test: that is for the test's own goroutine.
func (c *control) do(o command, result map[string]any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	h := c.h
	switch o.Do {
	case "front":
		return h.ingress.setMode(o.Mode)
	case "cut":
		result["cut"] = h.ingress.cut()
	case "operator-stop":
		return c.operator.Stop()
	case "operator-start": // unless one runs
		if c.operator.Running() {
			return nil
		}
		c.started++
		another, err := h.AddOperator(h.ctx, stack.OperatorOptions{Name: fmt.Sprintf("operator-%d-of-%s", c.started, h.Namespace)})
		if err != nil {
			return err
		}
		c.operator = another.Process
	case "zae": // somebody else, at a terminal
		r, err := h.Zae(h.ctx, stack.Call{Args: o.Args, Env: []string{"DATABASE_URL=" + h.canary, "ZAE_TOKEN=" + c.token("admin", "zae")}})
		if err != nil {
			return err
		}
		h.record(r.Stdout, r.Stderr)
		result["exit"], result["stdout"], result["stderr"] = r.Exit, r.Stdout, r.Stderr
	case "api": // somebody else, in another browser
		r, err := h.tryRequest(http.DefaultClient, c.token("admin", "zaentrum-web"), o.Method, o.Path, string(o.Body))
		result["status"], result["body"] = r.status, r.doc
		return err
	case "kubectl":
		out, err := h.Kubectl(h.ctx, o.YAML, o.Args...)
		result["out"] = out
		return err
	case "secret-holds":
		holds, err := h.secretHolds(o.Name, o.Path)
		result["holds"] = holds
		return err
	case "push":
		ref, digest, err := h.PushChart(h.ctx, o.Dir, o.Name, o.Version)
		result["ref"], result["digest"] = ref, digest
		return err
	case "end-sessions":
		h.provider.EndSessions(o.User)
	default:
		return fmt.Errorf("nobody knows how to do %q", o.Do)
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

// setProcessGroup gives a command a process group of its own, and ends all of it with the command.
func setProcessGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
