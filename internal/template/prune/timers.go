package prune

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
)

// maxGrantWait spares the subjects that both owners of a binding admit a gap in their access.
const maxGrantWait = 2 * time.Second

// maxGracePeriods limits the wait of one object, because the set of a busy instance may never stop changing.
const maxGracePeriods = 10

// Timers remember when objects became obsolete. They are not stored: a restart only delays a deletion.
type Timers struct {
	grants, data timerSet
	blocked      bool // a relative could not render
	// replaced stays so while it is obsolete, even if the count of its kind returns to the baseline.
	replaced sets.Set[manifest.ID]
	// approved objects have waited for those that require them. After a restart, they may need a new approval.
	approved sets.Set[types.UID]
}

func (t Timers) grantDeadline(uid types.UID) time.Time { return t.grants.since[uid].Add(maxGrantWait) }

type timerSet struct {
	since   map[types.UID]time.Time
	changed time.Time
	deleted []types.UID // their deletion is not a change of the set
}

// update returns the timers of a new set of waiting objects.
func (t timerSet) update(uids []types.UID, now time.Time) timerSet {
	if len(uids) == 0 {
		return timerSet{}
	}
	next := timerSet{since: make(map[types.UID]time.Time, len(uids)), changed: t.changed}
	for _, uid := range uids {
		since, known := t.since[uid]
		if !known {
			since = now
			next.changed = now
		}
		next.since[uid] = since
	}
	deleted := sets.New(t.deleted...)
	for uid := range t.since {
		if _, waits := next.since[uid]; !waits && !deleted.Has(uid) {
			next.changed = now
		}
	}
	return next
}

// deadline is when the set has not changed for a grace period, so that the brake sees all of a slow bulk removal.
func (t timerSet) deadline(uid types.UID, period time.Duration) time.Time {
	quiet := t.changed.Add(period)
	if limit := t.since[uid].Add(maxGracePeriods * period); limit.Before(quiet) {
		return limit
	}
	return quiet
}
