package registry

import (
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// pullerIdle is how long an unused puller is kept. It is longer than the resync period.
const pullerIdle = 15 * time.Minute

// pullers caches a puller per repository, so that revalidating a tag does not repeat the ping and token requests. The
// zero value is ready to use.
type pullers struct {
	mu     sync.Mutex
	byRepo map[name.Repository]*cachedPuller
}

type cachedPuller struct {
	puller *remote.Puller
	used   time.Time
}

// expired reports whether the puller has been idle too long, or the clock was set back.
func (p *cachedPuller) expired(now time.Time) bool { return now.Sub(p.used).Abs() > pullerIdle }

// get returns the repository's puller, and whether it was just created.
func (p *pullers) get(repo name.Repository, now time.Time, create func() (*remote.Puller, error)) (puller *remote.Puller, fresh bool, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	known := p.byRepo[repo]
	if fresh = known == nil || known.expired(now); fresh {
		if puller, err = create(); err != nil {
			return nil, true, err
		}
		known = &cachedPuller{puller: puller}
		maps.DeleteFunc(p.byRepo, func(_ name.Repository, other *cachedPuller) bool { return other.expired(now) })
		if p.byRepo == nil {
			p.byRepo = map[name.Repository]*cachedPuller{}
		}
		p.byRepo[repo] = known
	}
	known.used = now
	return known.puller, fresh, nil
}

// drop discards a puller after a failure, since its token or authentication scheme may be outdated.
func (p *pullers) drop(repo name.Repository, failed *remote.Puller) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if known := p.byRepo[repo]; known != nil && known.puller == failed {
		delete(p.byRepo, repo)
	}
}

func (f *Fetcher) newPuller() (*remote.Puller, error) { return f.newPullerWith(f.transport) }

func (f *Fetcher) newPullerWith(transport http.RoundTripper) (*remote.Puller, error) {
	var keychain authn.Keychain = f.keychain
	if f.userLogin {
		keychain = optionalLogin{}
	}
	return remote.NewPuller(
		remote.WithAuthFromKeychain(keychain),
		remote.WithTransport(transport),
		remote.WithUserAgent(userAgent),
		remote.WithRetryBackoff(remote.Backoff{Duration: time.Millisecond, Steps: 1}), // the transport retries
		remote.WithRetryStatusCodes(),
	)
}
