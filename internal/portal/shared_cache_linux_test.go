package portal_test

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"zaentrum.io/zae/internal/test/tier"
)

// nginxConfig takes the address to listen on and zae's URL. Like most CDNs, it also stores a response without
// Cache-Control.
const nginxConfig = `
daemon off;
pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path body;
  proxy_temp_path proxy;
  fastcgi_temp_path fastcgi;
  uwsgi_temp_path uwsgi;
  scgi_temp_path scgi;
  proxy_cache_path cache keys_zone=files:1m;
  server {
    listen %s;
    location / {
      proxy_pass %s;
      proxy_http_version 1.1;
      proxy_set_header Host $host;
      proxy_cache files;
      proxy_cache_key $host$request_uri;
      proxy_cache_valid any 10m;
      add_header X-Cache $upstream_cache_status always;
    }
  }
}
`

// behindNginx starts a caching nginx in front of the API server, and returns a fixture whose visits go through it.
func (b *fixture) behindNginx() *fixture {
	t := b.t
	t.Helper()
	program, err := exec.LookPath("nginx")
	if err != nil {
		program, err = exec.LookPath("/usr/sbin/nginx")
	}
	if err != nil {
		tier.Missing(t, "nginx")
	}

	// nginx inherits the socket, so no other test can take its port, and requests wait until it has started.
	listener := listenTCP(t)
	defer func() { _ = listener.Close() }()
	socket, err := listener.(*net.TCPListener).File()
	b.must(err)
	defer func() { _ = socket.Close() }()

	dir := t.TempDir()
	config := filepath.Join(dir, "nginx.conf")
	b.must(os.WriteFile(config, fmt.Appendf(nil, nginxConfig, listener.Addr(), b.url), 0o600))

	nginx := exec.CommandContext(t.Context(), program, "-p", dir, "-c", config, "-e", "stderr")
	if os.Geteuid() == 0 { // its default user cannot write to dir
		nginx.Args = append(nginx.Args, "-g", "user root;")
	}
	nginx.Cancel = func() error { return nginx.Process.Signal(syscall.SIGTERM) } // also stops its workers
	nginx.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	nginx.Env = []string{"NGINX=3;"}
	nginx.ExtraFiles = []*os.File{socket}
	nginx.Stderr = t.Output()
	b.must(nginx.Start())
	t.Cleanup(func() { _ = nginx.Wait() }) // the test's context has stopped it

	return &fixture{t: t, url: "http://" + listener.Addr().String()}
}

func TestSharedCache_NginxStoresOnlyPublicFiles(t *testing.T) {
	tier.Integration(t, "nginx")
	t.Parallel()
	h := newHostFixture(t)
	credentials := h.credentials()
	nginx := h.behindNginx()

	for file, respond := range map[string]http.HandlerFunc{
		"public":          respondWith(http.StatusOK, publicFileHeaders),
		"expires":         respondWith(http.StatusOK, http.Header{"Expires": publicFileHeaders["Expires"]}),
		"x-accel-expires": respondWith(http.StatusOK, ingressCacheHeaders),
		"no-headers":      respondWith(http.StatusOK),
		"redirect":        respondWith(http.StatusMovedPermanently, publicFileHeaders, http.Header{"Location": {"/signed-link"}}),
		"error":           respondWith(http.StatusNotFound, publicFileHeaders),
	} {
		h.app.with(func(w http.ResponseWriter, r *http.Request) {
			respond(w, r)
			_, _ = fmt.Fprintf(w, "for %q", r.Header.Get("Remote-User"))
		})
		fetchAsUser := func(path, credential string) {
			t.Helper()
			if got := nginx.visit("notes", "GET", path, credential); string(got.body) != `for "ada"` {
				t.Fatalf("GET %s as a user: %s", path, got)
			}
		}

		for name, credential := range credentials {
			protected := "/" + file + "/" + name
			fetchAsUser(protected, credential)
			if got := nginx.visit("notes", "GET", protected); got.status != http.StatusUnauthorized {
				t.Errorf("after a user fetched %s, a stranger got %s, want 401", protected, got)
			}

			public := "/v1" + protected
			fetchAsUser(public, credential)
			for _, want := range []string{"MISS", "HIT"} {
				got := nginx.visit("notes", "GET", public)
				if cache := got.header.Get("X-Cache"); cache != want || string(got.body) != `for ""` {
					t.Errorf("after a user fetched %s, a stranger got %s as a %s, want the anonymous file as a %s", public, got, cache, want)
				}
			}
		}
	}
}
