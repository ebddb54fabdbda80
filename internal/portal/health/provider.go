package health

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/portal/health/problem"
)

const providerTimeout = 5 * time.Second

// providerProbe requests the bundled provider's metadata, by the same path as a sign-in.
type providerProbe struct {
	transport http.RoundTripper // nil without the bundled provider
	result    atomic.Pointer[problem.Endpoint]
}

// last returns the latest result, or nil without the bundled provider.
func (p *providerProbe) last(ctx context.Context) *problem.Endpoint {
	if p.result.Load() == nil {
		p.refresh(ctx)
	}
	return p.result.Load()
}

func (p *providerProbe) refresh(ctx context.Context) {
	if p.transport == nil {
		return
	}
	if cause := p.request(ctx); ctx.Err() == nil {
		p.result.Store(&problem.Endpoint{Error: cause})
	}
}

func (p *providerProbe) request(ctx context.Context) (cause string) {
	ctx, cancel := context.WithTimeout(ctx, providerTimeout)
	defer cancel()
	r, _ := http.NewRequestWithContext(ctx, http.MethodGet, "/.well-known/openid-configuration", nil) // the transport sets the host
	response, err := p.transport.RoundTrip(r)
	if err != nil {
		return "its Service does not respond, so users cannot sign in"
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Sprintf("it responds with status %d, so users cannot sign in", response.StatusCode)
	}
	return ""
}
