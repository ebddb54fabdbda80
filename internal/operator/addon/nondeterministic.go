package addon

import (
	"maps"
	"time"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/random"
)

// lastRender caches the output of a chart that renders differently each time, apart from the random fields that
// are kept. Without it, each apply would trigger a reconcile that renders and applies something new, forever.
type lastRender struct {
	key     renderKey
	at      time.Time
	objects manifest.Set
	record  random.Record // of the random fields in objects
}

type renderKey struct {
	generation       int64
	digest, checksum string
}

// stabilize returns the objects to apply. For a nondeterministic chart it reuses the previous output until the next
// resync, or until the spec, chart or values change.
func (l *lastRender) stabilize(generation int64, c *engine.Checked, now time.Time, resync time.Duration) manifest.Set {
	if c.Blocked() {
		return c.Objects
	}
	if !c.Nondeterministic {
		*l = lastRender{}
		return c.Objects
	}
	key := renderKey{generation, c.Chart.Facts.Digest, c.Checksum}
	sameInputs := l.key == key && maps.Equal(l.record, c.Random.Record)
	resyncIsDue := now.Sub(l.at) >= resync*3/4 // jitter makes a resync up to 20% early
	if !sameInputs || resyncIsDue {
		*l = lastRender{key, now, c.Objects, c.Random.Record}
	}
	return l.objects
}
