package openid

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
)

func hasIssuer(addon *v1alpha1.ZaentrumAddon) bool {
	return addon.DesiredRoute().HasOIDC() || addon.DeployedRoute().HasOIDC()
}

// AddonChanged wakes PrepareKey if the addon has an issuer. addon is nil for a deletion. It never blocks.
func (p *Provider) AddonChanged(addon *v1alpha1.ZaentrumAddon) {
	if addon != nil && hasIssuer(addon) {
		async.Signal(p.turnedOn)
	}
}

// PrepareKey waits until an issuer is turned on, and then loads or generates the signing key, so that the first request
// does not have to. It retries until it has the key or ctx is done.
func (p *Provider) PrepareKey(ctx context.Context) {
	select {
	case <-ctx.Done():
		return
	case <-p.turnedOn:
	}
	for attempt := 0; ; attempt++ {
		_, err := p.key.refresh(ctx)
		if err == nil || ctx.Err() != nil {
			return
		}
		if attempt == 0 {
			p.log.WarnContext(ctx, "cannot prepare the OpenID Connect signing key; retrying", "error", err)
		}
		if !async.Sleep(ctx, p.sessions.Cluster.Timing.Intervals.KeyRetry) {
			return
		}
	}
}
