package template

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// graceTimers delay the deletion of data until the set of obsolete data has not changed for a grace period, so that the
// brake sees all of a slow bulk removal. They are not stored: a restart only delays a deletion.
type graceTimers struct {
	since   map[types.UID]time.Time // when each object became obsolete
	changed time.Time
	due     sets.Set[types.UID] // their deletion is not a change of the set
	blocked bool                // a relative could not render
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
	for uid := range g.since {
		if _, waits := since[uid]; !waits && !g.due.Has(uid) {
			g.changed = now
		}
	}
	g.since = since
}

func (g *graceTimers) remaining(uid types.UID, now time.Time, period time.Duration) time.Duration {
	return min(g.changed.Add(period).Sub(now), g.since[uid].Add(maxGracePeriods*period).Sub(now))
}

// deferData returns the objects that may be deleted now, and describes the rest. A child instance waits if its teardown
// would delete data.
func (p *pass) deferData(ctx context.Context, deletes manifest.Set) (due manifest.Set, _ *v1alpha1.PendingPrune, _ error) {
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
	blocked := p.others.unrendered != ""
	if timers.blocked && !blocked { // only now is the data known to be obsolete
		*timers = graceTimers{}
	}
	timers.blocked = blocked
	timers.update(uids, now)

	var waiting manifest.Set
	next := p.GracePeriod
	for _, o := range deletes {
		uid := o.Unstructured().GetUID()
		if dataOf[uid] == nil {
			due = append(due, o)
			continue
		}
		delay := timers.remaining(uid, now, p.GracePeriod)
		expired := delay <= 0 && !blocked
		cleared := expired && p.askParent(ctx, dataOf[uid])
		if cleared && !p.others.anyUnsettled {
			due = append(due, o)
			continue
		}
		waiting = append(waiting, dataOf[uid]...)
		next = min(next, delay)
		if delay > 0 {
			p.requeue(delay)
		}
	}
	timers.due = sets.New(uidsOf(due)...)
	if len(waiting) == 0 {
		return due, nil, nil
	}
	pending := &v1alpha1.PendingPrune{
		Data: *template.ListData(waiting, maxListed), DeleteAfter: metav1.NewTime(now.Add(next)).Rfc3339Copy(), BlockedBy: p.others.unrendered,
	}
	if parent, _ := p.parentResult(ctx); parent.verdict.held && !blocked {
		pending.BlockedBy = p.instance.Parent()
	}
	return due, pending, nil
}
