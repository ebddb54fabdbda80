package template

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Brake decides which deletions need approval. It counts over a window of time, because Kubernetes deletes the sources
// of a bulk removal one by one.
type Brake templatesv1.BrakeStatus

// Holds reports whether a set of deletions needs approval. Once the brake is engaged, data and keys stay held even if the
// set shrinks. Otherwise, restoring the sources one by one would delete the data of those that come last.
func (b Brake) Holds(impact Impact, now time.Time) bool {
	if impact.Objects == 0 {
		return false
	}
	if b.Engaged && (len(impact.Data) > 0 || impact.Keys) {
		return true
	}
	deleted, total := b.withRecent(impact.Objects, now)
	return deleted > 10 && 2*deleted > total
}

// HoldsData is Holds for a brake that counts only data, of which two objects suffice. Earlier deletions from a larger set do
// not dilute the count.
func (b Brake) HoldsData(count int, now time.Time) bool {
	if count == 0 {
		return false
	}
	return b.Engaged || isMost(count, b.Baseline) || isMost(b.withRecent(count, now))
}

func isMost(deleted, total int) bool { return deleted >= 2 && 2*deleted > total }

// HoldsOnlyByKind reports whether deletions of data need approval because they are most of one kind, although they are
// not most of all data. It omits the objects whose Namespace is among them or among the other deletions, so that a tenant
// with many volumes can leave unattended. Earlier deletions of the kind do not count.
func (b Brake) HoldsOnlyByKind(deleted, others []manifest.ID, now time.Time) bool {
	if isMost(len(deleted), b.Baseline) || isMost(b.withRecent(len(deleted), now)) {
		return false
	}

	namespaces := sets.New[string]()
	for _, id := range slices.Concat(deleted, others) {
		if IsNamespace(id) {
			namespaces.Insert(id.Name)
		}
	}

	count := DataCount{}
	for _, id := range deleted {
		if !namespaces.Has(id.Namespace) {
			count[DataKind(id)]++
		}
	}
	for kind, n := range count {
		if isMost(n, b.BaselineByKind[kind]) {
			return true
		}
	}
	return false
}

// withRecent adds the deletions that still count to new ones, and returns the number of objects before any of them.
func (b Brake) withRecent(count int, now time.Time) (deleted, total int) {
	deleted = count
	total = b.Baseline
	for _, recent := range b.current(now) {
		deleted += recent.Count
		total = max(total, recent.Total)
	}
	return deleted, total
}

// current returns a copy of the deletions that still count. None expires while the brake is engaged, so that waiting
// never replaces an approval.
func (b Brake) current(now time.Time) []templatesv1.RecentDeletions {
	return slices.DeleteFunc(slices.Clone(b.Recent), func(r templatesv1.RecentDeletions) bool {
		return !b.Engaged && !now.Before(r.Expires.Time)
	})
}

// Record returns the brake with count more deletions, which count for at least the window. Expiry times are rounded up,
// so that the list stays short.
func (b Brake) Record(count int, now time.Time, window time.Duration) Brake {
	if count == 0 || window == 0 {
		return b
	}
	step := max((window / 20).Truncate(time.Second), time.Second)
	expires := metav1.NewTime(now.Add(window + step).Truncate(step))
	b.Recent = b.current(now)
	if n := len(b.Recent); n == 0 || !b.Recent[n-1].Expires.Equal(&expires) {
		b.Recent = append(b.Recent, templatesv1.RecentDeletions{Expires: expires})
	}
	last := &b.Recent[len(b.Recent)-1]
	last.Count, last.Total = last.Count+count, max(last.Total, b.Baseline)
	return b
}
