package health

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/health/problem"
)

// AddressProbePath is what the server requests from its own public address. It is served from memory, without a sign-in.
const AddressProbePath = apitype.PathSettingsPage + "/config.json"

// probe requests a URL, and keeps the latest result.
type probe struct {
	transport http.RoundTripper // nil if the probe is off
	timeout   time.Duration
	url       string
	subject   string // what its errors call the server
	result    atomic.Pointer[problem.Endpoint]
}

// newProviderProbe requests the bundled provider's metadata, by the same path as a sign-in. The transport sets the host.
func newProviderProbe(o Options) *probe {
	return &probe{transport: o.Provider, timeout: o.Timeouts.Probe, url: "/.well-known/openid-configuration", subject: "its Service"}
}

// newAddressProbe opens a new connection each time, because an open one would outlive a closed port or a certificate.
func newAddressProbe(o Options) *probe {
	if !o.Address || o.Origin == "" {
		return &probe{}
	}
	dialer := net.Dialer{Timeout: o.Timeouts.Probe}
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		if o.IngressIP != nil {
			_, port, _ := net.SplitHostPort(address) // net/http always adds a port
			address = net.JoinHostPort(o.IngressIP.String(), port)
		}
		return dialer.DialContext(ctx, network, address)
	}
	transport := &http.Transport{DialContext: dial, TLSHandshakeTimeout: o.Timeouts.Probe, DisableKeepAlives: true}
	return &probe{transport: transport, timeout: o.Timeouts.Probe, url: o.Origin + AddressProbePath, subject: o.Origin}
}

// last returns the latest result, and waits for the first one. It returns nil if the probe is off.
func (p *probe) last(ctx context.Context) *problem.Endpoint {
	if p.result.Load() == nil {
		p.refresh(ctx)
	}
	return p.result.Load()
}

func (p *probe) refresh(ctx context.Context) {
	if p.transport == nil {
		return
	}
	if result := p.request(ctx); ctx.Err() == nil {
		p.result.Store(&result)
	}
}

func (p *probe) request(ctx context.Context) problem.Endpoint {
	ctx, cancel := context.WithTimeout(ctx, p.timeout)
	defer cancel()
	r, _ := http.NewRequestWithContext(ctx, http.MethodGet, p.url, nil) // the URL is valid
	response, err := p.transport.RoundTrip(r)
	switch {
	case errors.As(err, new(*net.DNSError)):
		return p.failure(problem.ReasonNameNotResolved, "cannot be resolved")
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return p.failure(problem.ReasonCertificateInvalid, "has an invalid or untrusted certificate")
	case err != nil:
		return p.failure(problem.ReasonConnectionFailed, "does not respond")
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return p.failure(problem.ReasonUnexpectedResponse, fmt.Sprintf("responds with status %d", response.StatusCode))
	}
	return problem.Endpoint{}
}

func (p *probe) failure(reason, predicate string) problem.Endpoint {
	return problem.Endpoint{Reason: reason, Error: p.subject + " " + predicate}
}
