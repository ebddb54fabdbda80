// Package notify decides which problems to report, and sends the messages.
package notify

import (
	"maps"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/health/problem"
)

const (
	// recurrenceWindow is how long a problem is remembered after its end.
	recurrenceWindow = 24 * time.Hour
	// A problem that has returned must be absent for this many delays before its next end is reported.
	recurrenceDelays = 20
	// A failed delivery is repeated after a sixth of the delay. That doubles with each attempt, up to this many times.
	maxDoublings = 5
	// maxLedgerBytes keeps the ledger within a ConfigMap. recordBytes is the most that a record takes besides its ID.
	maxLedgerBytes, recordBytes = 700 << 10, 220
)

// phase is how far a problem has been reported.
//
//	Pending ──> Starting ──> Reported ──> Ending ──> Ended
//	        lasts        sent         is absent  sent
type phase string

const (
	pending  phase = "Pending"
	starting phase = "Starting"
	reported phase = "Reported"
	ending   phase = "Ending"
	ended    phase = "Ended"
)

// Record is the state of one problem.
type Record struct {
	Phase phase `json:"phase"`
	// Found is when the problem was first listed, and Absent since when it has not been.
	Found     time.Time `json:"found"`
	Absent    time.Time `json:"absent,omitzero"`
	Recurring bool      `json:"recurring,omitempty"`
	// Unsent is true in the phase Ending if the start was never delivered.
	Unsent bool `json:"unsent,omitempty"`
	// Caused and HeldUntil keep the record in the phase Pending, because the message about an outage covers it.
	Caused    bool      `json:"caused,omitempty"`
	HeldUntil time.Time `json:"heldUntil,omitzero"`
}

// Ledger records what has been reported. Its methods do no I/O, and leave it unchanged while the problems are.
type Ledger struct {
	Records map[string]Record `json:"records,omitempty"`
	// Waiting is since when there has been something to send.
	Waiting time.Time `json:"waiting,omitzero"`
	// Attempts counts the deliveries since the last one that succeeded. The next one starts no earlier than RetryAt.
	Attempts int       `json:"attempts,omitempty"`
	RetryAt  time.Time `json:"retryAt,omitzero"`
}

// Observation is the list of problems at one time.
type Observation struct {
	Now      time.Time
	Problems []apitype.HealthProblem
	// Undecided reports whether a problem that is not listed may still exist.
	Undecided func(id string) bool
	// Delay is how long a problem must last, or be absent, before that is reported.
	Delay time.Duration
}

// Advance records an observation, and returns the message to send now, if any. Store the ledger before sending it.
func (l *Ledger) Advance(o Observation) *Message {
	// A problem that is only for information counts as not listed, even if a warning with its ID has not been delivered yet.
	o.Problems = slices.DeleteFunc(slices.Clone(o.Problems), func(p apitype.HealthProblem) bool {
		return p.Severity == apitype.SeverityInfo
	})

	untracked := l.track(o)
	l.joinStarts(o)
	message := l.unsent(o)
	if message == nil {
		l.Waiting = time.Time{}
		return nil
	}
	if l.Waiting.IsZero() {
		l.Waiting = o.Now
	}
	// Only ends wait for related changes.
	gathering := len(message.Started) == 0 && l.expectsMore(o.Now) && o.Now.Sub(l.Waiting) < o.Delay
	if gathering || o.Now.Before(l.RetryAt) {
		return nil
	}
	l.RetryAt = o.Now.Add((o.Delay / 6) << min(l.Attempts, maxDoublings))
	l.Attempts++
	message.Omitted = untracked
	return message
}

// track updates the records, and returns the number of problems that it has no room for.
func (l *Ledger) track(o Observation) (untracked int) {
	listed := make(map[string]*apitype.HealthProblem, len(o.Problems))
	for i, p := range o.Problems {
		listed[p.ID] = &o.Problems[i]
	}

	records, size := map[string]Record{}, 0
	for id, record := range l.Records {
		switch p := listed[id]; {
		case p != nil:
			record = record.withCause(o, p.CausedBy != "")
			record = record.present(o, !p.NeedsAction())
		case record.announced() && o.Undecided(id):
		default:
			record = record.absent(o, id)
		}

		if record.Phase != "" {
			records[id] = record
			size += len(id) + recordBytes
		}
	}

	for _, p := range o.Problems {
		if _, known := records[p.ID]; known || !p.NeedsAction() {
			continue
		}
		// Failures of zae itself are few, and must not be displaced.
		if size += len(p.ID) + recordBytes; size > maxLedgerBytes && p.Object.Kind != "zae" {
			untracked++
			continue
		}
		records[p.ID] = Record{Phase: pending, Found: o.Now, Caused: p.CausedBy != ""}
	}

	l.Records = records
	return untracked
}

// joinStarts adds the problems that have lasted half of the delay to a new message about another start. Faults that begin
// together are thus sent together, and the first is not delayed.
func (l *Ledger) joinStarts(o Observation) {
	due := slices.ContainsFunc(o.Problems, func(p apitype.HealthProblem) bool { return l.Records[p.ID].Phase == starting })
	if !due || l.Attempts > 0 {
		return
	}
	for id, r := range l.Records {
		if r.aboutToStart(o.Now) && o.Now.Sub(r.Found) >= o.Delay/2 {
			r.Phase = starting
			l.Records[id] = r
		}
	}
}

// withCause holds a pending problem while an outage explains it, and for two delays afterwards. With the default delay,
// that exceeds the kubelet's longest backoff, so a container that crashed during the outage can restart.
func (r Record) withCause(o Observation, caused bool) Record {
	if r.Phase != pending {
		return r
	}
	if r.Caused && !caused {
		r.HeldUntil = o.Now.Add(2 * o.Delay)
	}
	r.Caused = caused
	return r
}

func (r Record) aboutToStart(now time.Time) bool {
	held := r.Caused || now.Before(r.HeldUntil)
	return r.Phase == pending && r.Absent.IsZero() && !held
}

func (r Record) announced() bool { return r.Phase == starting || r.Phase == reported }

// present returns the next record of a listed problem, or the zero value to forget it.
func (r Record) present(o Observation, silenced bool) Record {
	r.Absent = time.Time{}
	switch {
	case silenced && r.Phase != reported:
		return Record{}
	case r.Phase == ended:
		return Record{Phase: pending, Found: o.Now, Recurring: true}
	case r.Phase == ending && r.Unsent:
		r.Phase = starting
	case r.Phase == ending:
		r.Phase = reported
	case r.aboutToStart(o.Now) && o.Now.Sub(r.Found) >= o.Delay:
		r.Phase = starting
	}
	return r
}

// absent is like present, for a problem that is not listed. A short absence changes nothing, since a crashing container is
// ready now and then.
func (r Record) absent(o Observation, id string) Record {
	if r.Absent.IsZero() {
		r.Absent = o.Now
	}

	// The first registration of a new pod often fails, until its Service routes to it. Such failures must not add up.
	registered := strings.HasPrefix(id, problem.KindAddonUnregistered+"/") && !o.Undecided(id)
	absence, required := o.Now.Sub(r.Absent), o.Delay
	switch {
	case r.Recurring && r.announced():
		required *= recurrenceDelays
	case r.Phase == pending && registered:
		required = 0
	}

	switch {
	case absence < required:
	case r.announced():
		r.Phase, r.Unsent = ending, r.Phase == starting
	case r.Phase == pending && r.Recurring:
		r.Phase = ended
	case r.Phase == pending, r.Phase == ended && absence >= recurrenceWindow:
		return Record{}
	}
	return r
}

// expectsMore reports whether another start or end is likely to become due within the delay.
func (l *Ledger) expectsMore(now time.Time) bool {
	for _, r := range l.Records {
		aboutToEnd := r.announced() && !r.Absent.IsZero() && !r.Recurring
		if r.aboutToStart(now) || aboutToEnd {
			return true
		}
	}
	return false
}

func (l *Ledger) unsent(o Observation) *Message {
	var m Message
	for _, p := range o.Problems {
		if l.Records[p.ID].Phase == starting {
			p.Detail = "" // it can quote a program's output
			m.Started = append(m.Started, p)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(l.Records)) {
		if r := l.Records[id]; r.Phase == ending {
			m.Ended = append(m.Ended, newEnd(id, r))
		}
	}
	if len(m.Started)+len(m.Ended) == 0 {
		return nil
	}
	return &m
}

// Delivered records that a message from Advance was accepted.
func (l *Ledger) Delivered(m *Message) {
	move := func(id string, from, to phase) {
		if r := l.Records[id]; r.Phase == from {
			r.Phase = to
			l.Records[id] = r
		}
	}
	for _, p := range m.Started {
		move(p.ID, starting, reported)
	}
	for _, end := range m.Ended {
		move(end.ID, ending, ended)
	}
	*l = Ledger{Records: l.Records}
}

// Found returns when a problem was first listed, or the zero time if it is unknown or has ended.
func (l *Ledger) Found(id string) time.Time {
	if r := l.Records[id]; r.Phase != ended {
		return r.Found
	}
	return time.Time{}
}
