package operator

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/manifest"
)

// calm keeps charts that render otherwise each time from being applied again and again: each apply wakes the
// next reconcile, which would render something new. What such a chart rendered is what is wanted for a resync, unless the
// resource, the chart or a value changes. The zero value has seen nothing yet.
type calm struct {
	mu   sync.Mutex
	last map[types.NamespacedName]rendered
}

// rendered is what a chart rendered, and when.
type rendered struct {
	of      renderedOf
	at      time.Time
	objects manifest.Set
}

type renderedOf struct {
	uid        types.UID
	generation int64
	digest     string
	checksum   string
}

// keep answers with what is wanted: what was just rendered or, of a chart that varies, what it rendered before.
func (k *calm) keep(a *v1alpha1.ZaentrumAddon, c *engine.Checked, now time.Time, resync time.Duration) manifest.Set {
	if c.Blocked() {
		return c.Objects
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	key := client.ObjectKeyFromObject(a)
	if !c.Varies {
		delete(k.last, key)
		return c.Objects
	}
	of := renderedOf{a.UID, a.Generation, c.Chart.Facts.Digest, c.Checksum}
	// A resync comes a fifth early, at most.
	if last, ok := k.last[key]; ok && last.of == of && now.Sub(last.at) < resync*3/4 {
		return last.objects
	}
	if k.last == nil {
		k.last = map[types.NamespacedName]rendered{}
	}
	k.last[key] = rendered{of, now, c.Objects}
	return c.Objects
}

func (k *calm) forget(key types.NamespacedName) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.last, key)
}
