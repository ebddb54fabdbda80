package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/bench"
	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/stack"
)

// network reaches the proxies. With pods, they are in the node's network.
var network = &http.Transport{DialContext: new(net.Dialer).DialContext}

// proxy is a running proxy, and the Host and Cookie headers to send it.
type proxy struct {
	name                  string
	pid                   int
	address, host, cookie string
	provider              *oidc.Provider
	addon                 string
	sent                  int64 // requests in earlier rounds
}

func (p *proxy) request(ctx context.Context, method, path string) *http.Request {
	r := &http.Request{Method: method, URL: &url.URL{Scheme: "http", Host: p.address, Opaque: path}, Host: p.host, Header: http.Header{"Cookie": {p.cookie}}}
	return r.WithContext(ctx)
}

// startZae installs an isolated addon whose Service leads to app, and signs in to it.
func startZae(ctx context.Context, bed *testbed.Bed, binary, app string) (*proxy, error) {
	if err := stack.InstallCRDs(ctx, bed); err != nil {
		return nil, err
	}
	provider, err := oidc.Serve(ctx, oidc.Options{})
	if err != nil {
		return nil, err
	}
	args := []string{"--resolve", "*=" + app, "--issuer", provider.Issuer()}
	s, err := stack.Start(ctx, stack.Options{Bed: bed, Zae: binary, Namespace: bench.Namespace, Apps: true, APIArgs: args})
	if err != nil {
		return nil, err
	}
	if err := bench.PushCharts(ctx, bed, 1, "1.0.0"); err != nil {
		return nil, err
	}
	name := bench.Name(0)
	if err := s.Apply(ctx, bench.Addon(bed, 0, "1.0.0")); err != nil {
		return nil, err
	}
	for _, args := range [][]string{
		{"patch", "zaddon", name, "--type=merge", "-p", `{"spec":{"route":{"mode":"Isolated","passwords":true}}}`},
		{"wait", "zaddon", name, "--for=jsonpath={.status.route.mode}=Isolated", "--timeout=5m"},
	} {
		if _, err := s.Kubectl(ctx, "", args...); err != nil {
			return nil, err
		}
	}
	token, err := provider.Token("viewer", "zaentrum-web")
	if err != nil {
		return nil, err
	}
	p := &proxy{name: "zae", pid: s.API.PID(), provider: provider, addon: name, address: strings.TrimPrefix(s.URL, "http://"), host: strings.TrimPrefix(s.AppURL(name), "http://")}
	for deadline := time.Now().Add(5 * time.Minute); ; time.Sleep(time.Second) { // until the addon is registered
		if err = p.signIn(ctx, token); err == nil || ctx.Err() != nil || time.Now().After(deadline) {
			return p, err
		}
	}
}

// signInUsers starts sessionsPerUser sessions for each of a number of new users, and returns their Cookie headers. The
// first ones belong to different users.
func (p *proxy) signInUsers(ctx context.Context, users int) ([]string, error) {
	cookies := make([]string, users*sessionsPerUser)
	signIn := func(user int) error {
		name := fmt.Sprint("user", user)
		token, err := p.provider.Sign(map[string]any{
			"iss": p.provider.Issuer(), "azp": "zaentrum-web", "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(), "sub": rand.Text(),
			"preferred_username": name, "email": name + "@example.org", "realm_access": map[string]any{"roles": []string{"user"}},
		})
		for i := user; i < len(cookies) && err == nil; i += users {
			browser := *p
			err = browser.signIn(ctx, token)
			cookies[i] = browser.cookie
		}
		return err
	}
	errs := make([]error, http.DefaultMaxIdleConnsPerHost)
	var group sync.WaitGroup
	for worker := range errs {
		group.Go(func() {
			for user := worker; user < users && errs[worker] == nil; user += len(errs) {
				errs[worker] = signIn(user)
			}
		})
	}
	group.Wait()
	return cookies, errors.Join(errs...)
}

// signIn does what a browser and the settings page do.
func (p *proxy) signIn(ctx context.Context, token string) error {
	get := func(path string, status int) (location string, _ error) {
		r := p.request(ctx, http.MethodGet, path)
		r.Header.Set("Accept", "text/html")
		response, err := network.RoundTrip(r)
		if err != nil {
			return "", err
		}
		defer func() { _ = response.Body.Close() }()
		if response.StatusCode != status {
			return "", fmt.Errorf("sign in: %s", response.Status)
		}
		_, _ = io.Copy(io.Discard, response.Body) // so that the connection is reused
		var pairs []string
		for _, cookie := range response.Cookies() {
			pairs = append(pairs, cookie.Name+"="+cookie.Value)
		}
		p.cookie = cmp.Or(strings.Join(pairs, "; "), p.cookie)
		return response.Header.Get("Location"), nil
	}
	p.cookie = ""
	location, err := get("/", http.StatusFound)
	if err != nil {
		return err
	}
	page, err := url.Parse(location)
	if err != nil {
		return err
	}
	body := fmt.Appendf(nil, `{"addon":%q,"challenge":%q}`, p.addon, page.Query().Get("challenge"))
	var link struct{ URL string }
	if err := p.post(ctx, "sessions", token, body, &link); err != nil {
		return err
	}
	_, callback, _ := strings.Cut(link.URL, p.host)
	if _, err := get(callback, http.StatusFound); err != nil {
		return err
	}
	_, err = get("/small", http.StatusOK)
	return err
}

// post calls zae's API.
func (p *proxy) post(ctx context.Context, path, token string, body []byte, into any) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+p.address+"/api/portal/"+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
	response, err := network.RoundTrip(r)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	return json.NewDecoder(response.Body).Decode(into)
}

// startTraefik routes the same host to app.
func startTraefik(ctx context.Context, bed *testbed.Bed, app string, like *proxy) (*proxy, error) {
	address, err := bed.FreeAddr()
	if err != nil {
		return nil, err
	}
	program, err := testbed.Traefik(ctx, os.Stdout)
	if err != nil {
		return nil, err
	}
	routes := filepath.Join(bed.Dir, "routes.yaml")
	if err := os.WriteFile(routes, []byte(traefikRoutes(like.host, app)), 0o600); err != nil {
		return nil, err
	}
	process, err := bed.Run(ctx, testbed.Program{
		Name: "traefik", Path: program, Args: traefikArgs(address, routes), Ready: testbed.HTTPReady(http.DefaultClient, "http://"+address+"/ping"),
	})
	if err != nil {
		return nil, err
	}
	return &proxy{name: "traefik", pid: process.PID(), address: address, host: like.host, cookie: like.cookie}, nil
}

// traefikRoutes returns a file with a route from host to app.
func traefikRoutes(host, app string) string {
	hostname, _, _ := strings.Cut(host, ":")
	return fmt.Sprintf("http:\n  routers: {app: {rule: 'Host(`%s`)', service: app}}\n  services: {app: {loadBalancer: {servers: [{url: %q}]}}}\n", hostname, app)
}

// traefikArgs keeps Traefik's defaults, and turns on its access log.
func traefikArgs(address, routes string) []string {
	return []string{
		"--global.checkNewVersion=false", "--global.sendAnonymousUsage=false", "--entryPoints.web.address=" + address,
		"--ping.entryPoint=web", "--providers.file.filename=" + routes, "--accessLog",
	}
}
