package addon

import (
	"time"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
)

// lastRender caches the output of a chart that renders differently each time. Without it, each apply would trigger a
// reconcile that renders and applies something new, forever.
type lastRender struct {
	key     renderKey
	at      time.Time
	objects manifest.Set
}

type renderKey struct {
	generation       int64
	digest, checksum string
}

// stabilize returns the objects to apply. For a nondeterministic chart it reuses the previous output until the next
// resync, or until the spec, chart or values change.
func (l *lastRender) stabilize(generation int64, c *engine.Checked, now time.Time, resync time.Duration) manifest.Set {
	key := renderKey{generation, c.Chart.Facts.Digest, c.Checksum}
	switch {
	case c.Blocked():
	case !c.Nondeterministic:
		*l = lastRender{}
	case l.key == key && now.Sub(l.at) < resync*3/4: // jitter makes a resync up to 20% early
		return l.objects
	default:
		*l = lastRender{key, now, c.Objects}
	}
	return c.Objects
}
