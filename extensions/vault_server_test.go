package extensions_test

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/test/wait"
)

const (
	vaultRootToken = "root"
	vaultSecret    = "example-value"
)

// vaultClient sends requests to a dev server with one token.
type vaultClient struct {
	tb                    testing.TB
	http                  *http.Client
	url, token, namespace string
	caCert                string
}

// startVault runs a dev server of vault or bao on loopback, with a private CA, until the test ends.
func startVault(c *cluster, name string) vaultClient {
	listener, err := new(net.ListenConfig).Listen(c.Context(), "tcp", "127.0.0.1:0")
	check(c, err)
	address, dir := listener.Addr().String(), c.TempDir()
	check(c, listener.Close())
	cmd := exec.CommandContext(c.Context(), program(c, name), "server", "-dev-tls", "-dev-tls-cert-dir="+dir, "-dev-no-store-token",
		"-dev-root-token-id="+vaultRootToken, "-dev-listen-address="+address)
	cmd.Env = []string{"HOME=" + dir}
	check(c, cmd.Start())
	c.Cleanup(func() { _ = cmd.Wait() }) // the context kills it
	v := vaultClient{tb: c.TB, url: "https://" + address, token: vaultRootToken}
	wait.For(c, func() error {
		data, err := os.ReadFile(filepath.Join(dir, "vault-ca.pem"))
		v.caCert = string(data)
		return contains(fmt.Sprint(v.caCert, err), "END CERTIFICATE")
	})
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(v.caCert))
	v.http = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	v.awaitMount(c, "secret")
	return v
}

// awaitMount waits for a new KV mount, which rejects requests at first.
func (v vaultClient) awaitMount(c *cluster, name string) {
	wait.For(c, func() error {
		return contains(fmt.Sprint(v.as(vaultRootToken).do(http.MethodGet, name+"/config", nil)), "max_versions")
	})
}

func (v vaultClient) as(token any) vaultClient {
	v.token = fmt.Sprint(token)
	return v
}

func (v vaultClient) in(namespace string) vaultClient {
	v.namespace = namespace
	return v
}

func (v vaultClient) do(method, path string, body map[string]any) (map[string]any, error) {
	request, err := http.NewRequestWithContext(v.tb.Context(), method, v.url+"/v1/"+path, strings.NewReader(toJSON(v.tb, body)))
	check(v.tb, err)
	request.Header.Set("X-Vault-Token", v.token)
	request.Header.Set("X-Vault-Namespace", v.namespace)
	response, err := v.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	var out map[string]any
	if err := json.NewDecoder(response.Body).Decode(&out); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if response.StatusCode >= http.StatusBadRequest {
		return nil, fmt.Errorf("%s %s: %s: %v", method, path, response.Status, out)
	}
	return out, nil
}

func (v vaultClient) must(method, path string, body map[string]any) map[string]any {
	v.tb.Helper()
	out, err := v.do(method, path, body)
	check(v.tb, err)
	return out
}

func (v vaultClient) login(mount, role, jwt string) (vaultClient, error) {
	out, err := v.as("").do(http.MethodPut, "auth/"+mount+"/login", map[string]any{"role": role, "jwt": jwt})
	return v.as(vaultField(out, "auth.client_token")), err
}

// try sends a request written as "METHOD path".
func (v vaultClient) try(request string) error {
	method, path, _ := strings.Cut(request, " ")
	_, err := v.do(method, path, map[string]any{"data": map[string]any{"key": vaultSecret}})
	return err
}

// only checks that the first request succeeds and that the others are denied.
func (v vaultClient) only(allowed string, others ...string) {
	v.tb.Helper()
	check(v.tb, v.try(allowed))
	for _, request := range others {
		v.denied(request)
	}
}

func (v vaultClient) denied(request string) {
	v.tb.Helper()
	expect(v.tb, v.try(request), request+": 403 Forbidden")
}
