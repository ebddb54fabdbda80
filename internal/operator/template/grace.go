package template

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A child instance that waits for the grace period keeps all of its objects, including role bindings.

// graceTimers delay the deletion of data until the set of obsolete data has not changed for a grace period, so that the
// brake sees all of a slow bulk removal. They are not stored: a restart only delays a deletion.
type graceTimers struct {
	since   map[types.UID]time.Time // when each object became obsolete
	changed time.Time
}

// maxGracePeriods limits the wait of one object, because the set of a busy instance may never stop changing.
const maxGracePeriods = 10

// update replaces the set of waiting objects.
func (g *graceTimers) update(uids []types.UID, now time.Time) {
	since := make(map[types.UID]time.Time, len(uids))
	for _, uid := range uids {
		since[uid] = g.since[uid]
		if since[uid].IsZero() {
			since[uid] = now
			g.changed = now
		}
	}
	if len(since) != len(g.since) {
		g.changed = now
	}
	g.since = since
}

func (g *graceTimers) remaining(uid types.UID, now time.Time, period time.Duration) time.Duration {
	return min(g.changed.Add(period).Sub(now), g.since[uid].Add(maxGracePeriods*period).Sub(now))
}

// deferData returns the objects that may be deleted now, and describes the rest. A child instance waits if its teardown
// would delete data.
func (p *pass) deferData(deletes manifest.Set) (due manifest.Set, _ *v1alpha1.PendingPrune, _ error) {
	var uids []types.UID
	dataOf := map[types.UID]manifest.Set{}
	for _, o := range deletes {
		impact, err := p.family.Impact(o)
		if err != nil {
			return nil, nil, err
		}
		if uid := o.Unstructured().GetUID(); len(impact.Data) > 0 {
			uids = append(uids, uid)
			dataOf[uid] = impact.Data
		}
	}
	now := p.Now()
	timers := &p.state.grace
	timers.update(uids, now)

	var waiting manifest.Set
	next := p.GracePeriod
	for _, o := range deletes {
		uid := o.Unstructured().GetUID()
		delay := timers.remaining(uid, now, p.GracePeriod)
		mayMove := p.unrendered != "" && !template.IsInstance(o.ID()) // a child waits in its teardown, without its other objects
		mustWait := delay > 0 || p.unsettled || mayMove
		if dataOf[uid] != nil && mustWait {
			waiting = append(waiting, dataOf[uid]...)
			next = min(next, delay)
		} else {
			due = append(due, o)
		}
	}
	if len(waiting) == 0 {
		return due, nil, nil
	}
	poll := p.MaxRetryDelay / 4 // no event reports that another instance renders the data
	if p.unrendered == "" {
		poll = min(max(next, coalesceDelay), poll)
	}
	p.requeue(poll)
	return due, &v1alpha1.PendingPrune{Data: *template.ListData(waiting, maxListed), DeleteAfter: metav1.NewTime(now.Add(next)).Rfc3339Copy()}, nil
}
