package auth

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// PrefetchKeys keeps the issuer's signing keys cached until ctx is done, so that a replica can verify its first token
// while the issuer is down. It does not count toward the rate limits, which would otherwise refuse tokens just after the
// issuer has started or changed its key.
func (a *Authenticator) PrefetchKeys(ctx context.Context, interval time.Duration) {
	if a.Config.Issuer == "" {
		return
	}
	for {
		_ = a.issuer.prefetch(ctx) // a request that needs the issuer reports its failure
		if !async.Sleep(ctx, interval) {
			return
		}
	}
}

func (i *issuer) prefetch(ctx context.Context) error {
	if i.keySet() == nil {
		if err := i.discover(ctx); err != nil {
			return err
		}
	}
	return i.keySet().prefetch(ctx)
}

func (k *keySet) prefetch(ctx context.Context) error {
	now := k.now()
	k.mu.Lock()
	previous := k.fetchedAt
	k.mu.Unlock()
	if now.Sub(previous) < keysTTL {
		return nil
	}
	keys, err := fetchKeys(ctx, k.client, k.url)
	if err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.fetchedAt.Equal(previous) { // otherwise, a request may have fetched newer keys
		k.keys = keys
		k.fetchedAt = now
		k.failed = false
	}
	return nil
}
