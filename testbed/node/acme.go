package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"

	"zaentrum.io/zae/testbed/internal/debian"
)

const (
	// Domain is served by Pebble's DNS server. Its names resolve to Traefik, whose default certificate does not cover them.
	Domain = "example.test"
	// ACMEServer is Pebble's directory.
	ACMEServer = "https://acme." + zone + "/dir"

	pebbleHost = "pebble." + zone
)

// startACME runs Pebble, and trusts the root that it generates at each start.
func (n *Node) startACME(ctx context.Context, b *boot) error {
	root, err := debian.Unpack(ctx, n.options.Progress, "pebble")
	if err != nil {
		return err
	}
	if err := b.run([]program{
		{Name: "pebble-dns", Args: []string{
			root + "/usr/bin/pebble-challtestsrv", "-dns01=127.0.0.1:8053", "-management=127.0.0.1:8055",
			"-http01=", "-https01=", "-tlsalpn01=", "-defaultIPv4=" + nodeIP, "-defaultIPv6=",
		}},
		{
			Name: "pebble", Args: []string{root + "/usr/bin/pebble", "-config=" + n.path("etc/pebble.json"), "-dnsserver=127.0.0.1:8053"},
			Env: []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"},
		},
	}); err != nil {
		return err
	}
	return b.await(ctx, "Pebble", func() error {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+pebbleHost+":15000/roots/0", nil)
		if err != nil {
			return err
		}
		resp, err := n.Transport.RoundTrip(req)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		certificate, err := io.ReadAll(resp.Body)
		if !n.Transport.TLSClientConfig.RootCAs.AppendCertsFromPEM(certificate) {
			return errors.Join(errors.New("no root certificate"), err)
		}
		// Pebble's earlier roots stay, because the certificates that they issued survive a boot.
		return n.writeTrusted(n.CAFile, certificate)
	})
}

// writeTrusted writes the certificates of a file and more certificates to CAFile.
func (n *Node) writeTrusted(file string, more []byte) error {
	trusted, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(n.CAFile, append(trusted, more...), 0o644)
}

// RateLimitFile returns a path. While that file exists, the ACME service refuses new orders.
func (n *Node) RateLimitFile() string { return n.path("rate-limit") }

func (n *Node) rateLimited() bool {
	_, err := os.Stat(n.RateLimitFile())
	return err == nil
}

// writeRateLimit fakes the response of Let's Encrypt, because Pebble has no rate limits.
func writeRateLimit(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.Header().Set("Retry-After", "3600")
	w.WriteHeader(http.StatusTooManyRequests)
	detail := fmt.Sprintf("too many certificates (50) already issued for %q in the last 168h0m0s, retry after %s UTC",
		Domain, time.Now().Add(time.Hour).UTC().Format(time.DateTime))
	fmt.Fprintf(w, `{"type": "urn:ietf:params:acme:error:rateLimited", "status": 429, "detail": %q}`, detail)
}
