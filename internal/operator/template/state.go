package template

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template/prune"
)

// instanceState is kept between reconciles. A restart loses nothing that matters for safety.
type instanceState struct {
	uid        types.UID
	subscriber *subscriber
	writes     apply.History
	lastWrite  lastwrite.Write
	rendered   rendering
	chart      fetchedChart // of rendered
	fields     fieldHistory
	drift      driftBackoff
	timers     prune.Timers
	brake      templatesv1.BrakeStatus // a copy, in case the status is lost
	dataBrake  templatesv1.BrakeStatus // likewise
	childBrake templatesv1.BrakeStatus // likewise
	failures   int
	loadBy     time.Time // the end of loadGrace; zero once a pass has had an outcome
}

// coalesceDelay turns a burst of events into one reconcile.
const coalesceDelay = 100 * time.Millisecond

func (r *reconciler) stateOf(instance *templatesv1.TemplateInstance) *instanceState {
	key := client.ObjectKeyFromObject(instance)
	if s, ok := r.states.Load(key); ok && s.(*instanceState).uid == instance.UID {
		return s.(*instanceState)
	}
	r.forget(key)
	s := &instanceState{
		uid:    instance.UID,
		loadBy: r.Now().Add(loadGrace),
		fields: fieldHistory{patched: map[manifest.ID]appliedFields{}, records: map[manifest.ID]fieldRecord{}},
		subscriber: r.watches.newSubscriber(func(changed scope) {
			if !changed.owned {
				r.results.noteEvent(key.String())
			}
			r.wake(key.String())
		}),
	}
	r.states.Store(key, s)
	return s
}

func (r *reconciler) forget(key client.ObjectKey) {
	if s, ok := r.states.LoadAndDelete(key); ok {
		s.(*instanceState).subscriber.commit() // nothing was read, so this releases every watch
		r.results.forget(key.String())
		r.savedIn.forget(key.String())
		r.dataLeftIn.forget(key.String())
	}
}

// wake schedules a pass of the instance with this key.
func (r *reconciler) wake(key string) {
	r.queue.AddAfter(reconcile.Request{NamespacedName: parseKey(key)}, coalesceDelay)
}

// driftBackoff slows down drift correction when another writer keeps changing the objects. It is reset when the
// rendered objects change.
type driftBackoff struct {
	converged bool                  // the rendered objects were applied, so any further change is drift
	except    sets.Set[manifest.ID] // the objects that failed or did not exist then
	reverts   int
	last      time.Time
}

const (
	immediateReverts = 3
	maxRevertDelay   = time.Minute
)

func (b *driftBackoff) record(now time.Time) {
	if now.Sub(b.last) > 2*maxRevertDelay {
		b.reverts = 0
	}
	b.reverts++
	b.last = now
}

func (b *driftBackoff) remaining(now time.Time) time.Duration {
	if b.reverts < immediateReverts {
		return 0
	}
	return b.last.Add(exponential(time.Second, b.reverts-immediateReverts, maxRevertDelay)).Sub(now)
}

func exponential(base time.Duration, doublings int, limit time.Duration) time.Duration {
	return min(base<<min(doublings, 16), limit)
}
