package client

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"runtime"
	"strings"

	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/fault"
)

// proxy exempts the names under localhost, which net/http would send to a proxy.
func proxy(r *http.Request) (*url.URL, error) {
	if netguard.IsLocalhost(r.URL.Hostname()) {
		return nil, nil // nil means no proxy
	}
	return http.ProxyFromEnvironment(r)
}

// dial connects to loopback for a localhost name, as browsers do. SafeScheme relies on that: DNS could return any
// address.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	var dialer net.Dialer
	host, port, _ := net.SplitHostPort(address) // net/http always adds a port
	if !netguard.IsLocalhost(host) {
		return dialer.DialContext(ctx, network, address)
	}
	conn, err := dialer.DialContext(ctx, network, "127.0.0.1:"+port)
	if err == nil {
		return conn, nil
	}
	if conn, err := dialer.DialContext(ctx, network, "[::1]:"+port); err == nil {
		return conn, nil
	}
	// These are the hosts of zae install --domain localhost.
	if label, _, _ := strings.Cut(host, "."); label != "zae" && label != "id" {
		return nil, err
	}
	return nil, fault.New(fault.Unreachable, "nothing listens on port %s", port).WithCause(err).
		WithHint("keep this running, with your installation's namespace: %s",
			ShellLoop("kubectl -n zaentrum port-forward svc/zae-api "+port+":80"))
}

// ShellLoop returns a line that restarts a command whenever it exits, for PowerShell on Windows and sh elsewhere.
func ShellLoop(command string) string {
	if runtime.GOOS == "windows" {
		return "while ($true) { " + command + "; sleep 1 }"
	}
	return "while sleep 1; do " + command + "; done"
}
