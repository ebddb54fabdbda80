package addon

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
)

const (
	// driftEventInterval is the minimum time between drift events for one object. Corrections in between are counted.
	driftEventInterval = 10 * time.Minute

	// Drift is corrected immediately driftBurst times, then once per driftInterval. This prevents a hot loop with
	// another controller that keeps resetting a field.
	driftBurst    = 20
	driftInterval = 2 * time.Second

	// maxDriftItems limits the objects in an event, and the fields per object.
	maxDriftItems = 8
)

// driftTracker rate-limits an addon's drift corrections and their events.
type driftTracker struct {
	limiter *rate.Limiter
	events  map[manifest.ID]driftEvent
}

// driftEvent is the last event for an object.
type driftEvent struct {
	at         time.Time
	suppressed int // corrections since then
}

// driftReport is a correction that is due an event.
type driftReport struct {
	apply.Drift
	previous driftEvent
}

func newDriftTracker() driftTracker {
	return driftTracker{rate.NewLimiter(rate.Every(driftInterval), driftBurst), map[manifest.ID]driftEvent{}}
}

// record counts the corrections of one apply and returns those to report now.
func (t driftTracker) record(drifts []apply.Drift, now time.Time) []driftReport {
	if len(drifts) == 0 {
		return nil
	}
	t.limiter.AllowN(now, 1)
	maps.DeleteFunc(t.events, func(_ manifest.ID, e driftEvent) bool {
		return e.suppressed == 0 && now.Sub(e.at) >= driftEventInterval
	})
	var reports []driftReport
	for _, d := range drifts {
		last := t.events[d.ID]
		if age := now.Sub(last.at); age >= 0 && age < driftEventInterval {
			t.events[d.ID] = driftEvent{last.at, last.suppressed + 1}
			continue
		}
		t.events[d.ID] = driftEvent{at: now}
		reports = append(reports, driftReport{d, last})
	}
	return reports
}

// backoff returns how long to wait before the next correction.
func (t driftTracker) backoff(now time.Time) time.Duration {
	tokens := t.limiter.TokensAt(now)
	if tokens >= 1 {
		return 0
	}
	return max(time.Duration((1-tokens)*float64(driftInterval)), time.Millisecond)
}

func driftMessage(reports []driftReport) string {
	var objects []string
	for _, report := range reports {
		objects = append(objects, report.String())
	}
	return "corrected drift: " + joinFirst(objects, "; ", "objects")
}

func (d driftReport) String() string {
	var fields []string
	for _, f := range d.Fields {
		if f.Manager == "" {
			fields = append(fields, f.Path+" (removed)")
		} else {
			fields = append(fields, fmt.Sprintf("%s (by %s)", f.Path, f.Manager))
		}
	}
	s := d.ID.String() + " " + cmp.Or(joinFirst(fields, ", ", "fields"), "(deleted)")
	if d.previous.suppressed > 0 {
		s += fmt.Sprintf(", %d more times since %s", d.previous.suppressed, d.previous.at.UTC().Format(time.RFC3339))
	}
	return s
}

func joinFirst(items []string, separator, noun string) string {
	if more := len(items) - maxDriftItems; more > 0 {
		items = append(items[:maxDriftItems], fmt.Sprintf("and %d more %s", more, noun))
	}
	return strings.Join(items, separator)
}

// deletedByOthers returns the created objects that already existed at the previous plan. It excludes Jobs, which the
// operator itself deletes to rerun them.
func deletedByOthers(a *v1alpha1.ZaentrumAddon, created []manifest.ID) []manifest.ID {
	p := a.Status.Plan
	if p == nil || a.Status.LastAppliedChart == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(created), func(id manifest.ID) bool {
		ref := v1alpha1.ObjectRef{Kind: id.Kind, Name: id.Name}
		return id.Kind == "Job" || !slices.Contains(p.Objects, ref) || slices.Contains(p.Changes.Added, ref)
	})
}
