package e2e

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"
)

// ingress is a reverse proxy between the browser and the API that can buffer or cut event streams.
type ingress struct {
	url string

	mu      sync.Mutex
	mode    string // pass, buffer or down
	streams map[int]context.CancelFunc
	opened  int
}

// flushInterval applies in buffer mode.
const flushInterval = 700 * time.Millisecond

func (f *ingress) serve(h *harness, listener net.Listener, api string) {
	h.Helper()
	target, err := url.Parse(api)
	h.must(err)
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
			if mode == "down" {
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

// track registers an event stream and returns a function that unregisters it.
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

// cut aborts the open event streams and returns their number.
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

func (f *ingress) setMode(mode string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch mode {
	case "pass", "buffer", "down":
		f.mode = mode
		return nil
	}
	return fmt.Errorf("unknown mode %q", mode)
}

// bufferedStream can delay writes, like a buffering proxy.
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

// FlushError is called by http.ResponseController.
func (w *bufferedStream) FlushError() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.buffering {
		return nil
	}
	return w.control.Flush()
}

// startBuffering flushes only every flushInterval until stop is called.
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
				// Errors mean that the browser has disconnected, which also ends the stream.
				_, _ = w.ResponseWriter.Write(w.buf)
				_ = w.control.Flush()
				w.buf = nil
			}
			w.mu.Unlock()
		}
	})
	return func() { close(end); all.Wait() }
}
