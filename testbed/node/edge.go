package node

import (
	"context"
	"crypto/tls"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"os"
	"strings"
	"time"

	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/registry"
)

// edge is the reverse proxy in front of the registry and the OpenID provider. On a published node, it also forwards
// requests from the host's loopback to Traefik.
type edge struct {
	node     *Node
	registry *registry.Server
	// published is the listener on the host's loopback, or nil.
	published net.Listener
	proxy     *httputil.ReverseProxy
	ctx       context.Context
	stop      context.CancelFunc
}

func startEdge(n *Node, publish bool) (_ *edge, err error) {
	e := &edge{node: n}
	e.ctx, e.stop = context.WithCancel(context.Background())
	defer func() {
		if err != nil {
			e.stop()
		}
	}()
	file, err := os.Create(logPath(n.Dir, "edge"))
	if err != nil {
		return nil, err
	}
	context.AfterFunc(e.ctx, func() { file.Close() })
	e.proxy = &httputil.ReverseProxy{Rewrite: e.route, Transport: e, FlushInterval: -1, ErrorLog: log.New(file, "", log.LstdFlags)}
	if publish {
		if e.published, err = new(net.ListenConfig).Listen(e.ctx, "tcp", "127.0.0.1:0"); err != nil {
			return nil, err
		}
		context.AfterFunc(e.ctx, func() { e.published.Close() })
	}
	blobDir, err := os.MkdirTemp(n.Dir, "blobs-") // the images of a few nodes would fill the memory
	if err != nil {
		return nil, err
	}
	if e.registry, err = registry.Serve(e.ctx, registry.Options{BlobDir: blobDir, Log: file}); err != nil {
		return nil, err
	}
	n.Identity, err = oidc.Serve(e.ctx, oidc.Options{Issuer: e.url("id"), Users: n.options.Users, Log: file, AccessTokenLifetime: 24 * time.Hour})
	if err == nil && publish {
		go e.serve(e.ctx, e.published)
	}
	return e, err
}

func (e *edge) url(name string) string {
	if e.published == nil {
		return "https://" + name + "." + zone
	}
	return fmt.Sprintf("http://%s.localhost:%d", name, e.publishedPort())
}

// publishedPort returns 0 unless the node is published.
func (e *edge) publishedPort() int {
	if e.published == nil {
		return 0
	}
	return e.published.Addr().(*net.TCPAddr).Port
}

// listen serves the edge inside the node until it is killed.
func (e *edge) listen(b *boot) error {
	certificate, err := e.node.pki.ServerCertificate()
	if err != nil {
		return err
	}
	ports := map[int]*tls.Config{443: {Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12}}
	if e.published != nil {
		ports[e.publishedPort()] = nil
	}
	for port, config := range ports {
		var listener net.Listener
		if err := b.inNetwork(func() (err error) {
			listener, err = net.ListenTCP("tcp4", &net.TCPAddr{IP: net.ParseIP(edgeIP), Port: port})
			return err
		}); err != nil {
			return err
		}
		if config != nil {
			listener = tls.NewListener(listener, config)
		}
		b.background(func(ctx context.Context) { e.serve(ctx, listener) })
	}
	return nil
}

func (e *edge) serve(ctx context.Context, listener net.Listener) {
	server := &http.Server{Handler: e, ErrorLog: e.proxy.ErrorLog, ReadHeaderTimeout: time.Minute}
	context.AfterFunc(ctx, func() { server.Close() })
	_ = server.Serve(listener) // returns when it is closed
}

// ServeHTTP adds what the servers behind the edge lack: a rate limit, and private repositories.
func (e *edge) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	user, password, _ := r.BasicAuth()
	switch {
	case r.Host == Registry && strings.HasPrefix(r.URL.Path, "/v2/private/") && user+":"+password != RegistryLogin:
		w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
		w.WriteHeader(http.StatusUnauthorized)
	case r.URL.Path == "/order-plz" && e.node.rateLimited():
		writeRateLimit(w)
	default:
		e.proxy.ServeHTTP(w, r)
	}
}

func (e *edge) route(r *httputil.ProxyRequest) {
	r.SetXForwarded()
	r.Out.URL.Scheme, r.Out.URL.RawQuery = "http", r.In.URL.RawQuery
	switch name, _, _ := strings.Cut(r.In.Host, ":"); name {
	case Registry:
		r.Out.URL.Host = e.registry.Addr()
	case "id." + zone, "id.localhost":
		r.Out.URL.Host = e.node.Identity.Addr()
	case "acme." + zone:
		r.Out.URL.Scheme, r.Out.URL.Host = "https", pebbleHost+":14000"
	default:
		r.Out.URL.Host = fmt.Sprint(nodeIP, ":", e.publishedPort())
	}
}

// RoundTrip sends a routed request to a server of this process, or into the node.
func (e *edge) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host == e.registry.Addr() || r.URL.Host == e.node.Identity.Addr() {
		return http.DefaultTransport.RoundTrip(r)
	}
	return e.node.Transport.RoundTrip(r)
}
