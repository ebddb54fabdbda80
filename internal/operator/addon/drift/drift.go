// Package drift rate-limits and describes the corrections of an addon's objects.
package drift

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	// eventInterval is the minimum time between drift events for one object. Corrections in between are counted.
	eventInterval = 10 * time.Minute

	// Up to burst corrections run immediately, and later ones run once per interval. This prevents a hot loop with
	// another controller that keeps resetting a field.
	burst    = 20
	interval = 2 * time.Second

	// maxItems limits the objects in an event, and the fields per object.
	maxItems = 8
)

// Tracker rate-limits an addon's drift corrections and their events.
type Tracker struct {
	limiter *rate.Limiter
	events  map[manifest.ID]event
}

// event is the last event for an object.
type event struct {
	at         time.Time
	suppressed int // corrections since then
}

// Report is a correction for which an event should be recorded.
type Report struct {
	apply.Drift
	previous event
}

// NewTracker returns a Tracker for one addon.
func NewTracker() Tracker {
	return Tracker{rate.NewLimiter(rate.Every(interval), burst), map[manifest.ID]event{}}
}

// Record counts the corrections of one apply and returns those to report now.
func (t Tracker) Record(drifts []apply.Drift, now time.Time) []Report {
	if len(drifts) == 0 {
		return nil
	}
	t.limiter.AllowN(now, 1)
	maps.DeleteFunc(t.events, func(_ manifest.ID, e event) bool {
		return e.suppressed == 0 && now.Sub(e.at) >= eventInterval
	})
	var reports []Report
	for _, d := range drifts {
		last := t.events[d.ID]
		if age := now.Sub(last.at); age >= 0 && age < eventInterval {
			t.events[d.ID] = event{last.at, last.suppressed + 1}
			continue
		}
		t.events[d.ID] = event{at: now}
		reports = append(reports, Report{d, last})
	}
	return reports
}

// Backoff returns how long to wait before the next correction.
func (t Tracker) Backoff(now time.Time) time.Duration {
	tokens := t.limiter.TokensAt(now)
	if tokens >= 1 {
		return 0
	}
	return max(time.Duration((1-tokens)*float64(interval)), time.Millisecond)
}

// Message formats reports for an event.
func Message(reports []Report) string {
	var objects []string
	for _, report := range reports {
		objects = append(objects, report.String())
	}
	return "corrected drift: " + joinFirst(objects, "; ", "objects")
}

func (d Report) String() string {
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
	if more := len(items) - maxItems; more > 0 {
		items = append(items[:maxItems], fmt.Sprintf("and %d more %s", more, noun))
	}
	return strings.Join(items, separator)
}

// DeletedByOthers returns the created objects that already existed at the previous plan. It excludes Jobs, which the
// operator itself deletes to rerun them.
func DeletedByOthers(a *v1alpha1.ZaentrumAddon, created []manifest.ID) []manifest.ID {
	p := a.Status.Plan
	if p == nil || a.Status.LastAppliedChart == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(created), func(id manifest.ID) bool {
		ref := plan.Ref(id)
		return id.Kind == "Job" || !slices.Contains(p.Objects, ref) || slices.Contains(p.Changes.Added, ref)
	})
}
