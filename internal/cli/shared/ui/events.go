package ui

import (
	"bytes"
	"encoding/json"
	"strings"
	"time"
)

// EventHead holds the fields common to all events.
type EventHead struct {
	// Time is RFC 3339, in UTC.
	Time string `json:"time"`
	// Event is note, plan, state, end or error.
	Event string `json:"event"`
}

// noteEvent is a line of text that would otherwise go to stderr.
type noteEvent struct {
	EventHead
	Message string `json:"message"`
}

// endEvent reports the outcome of a change, regardless of the exit code.
type endEvent struct {
	EventHead
	Addon   string  `json:"addon"`
	Outcome Outcome `json:"outcome"`
	// Undo is the command that restores the previous state, if there is one.
	Undo string `json:"undo,omitempty"`
}

// Outcome is the result of a change. Scripts depend on these values.
type Outcome string

// Outcomes of a change.
const (
	EndInstalled Outcome = "installed" // accepted, but not known to be Ready
	EndReady     Outcome = "ready"     // Ready and registered
	EndPlanned   Outcome = "planned"   // planned but not installed
	EndUnchanged Outcome = "unchanged" // nothing to change
	EndReverted  Outcome = "put-back"  // reverted to the previous state
	EndLeft      Outcome = "left"      // not reverted, because of a concurrent change or an error
)

// Emitter implements --events: it writes stderr as one JSON object per line.
type Emitter struct {
	Printer *Printer
	Now     func() time.Time
	line    strings.Builder // incomplete line of text
}

// Head returns the common fields for a new event.
func (e *Emitter) Head(kind string) EventHead {
	return EventHead{e.Now().UTC().Format(time.RFC3339Nano), kind}
}

// Emit writes an event. Its strings must already be sanitized.
func (e *Emitter) Emit(event any) {
	e.Printer.mu.Lock()
	defer e.Printer.mu.Unlock()
	e.write(event)
}

func (e *Emitter) write(event any) {
	raw, err := JSON(event)
	if err != nil {
		return // unreachable: events are plain data
	}
	e.Printer.write(EscapeControls(string(raw)) + "\n")
}

// writeText emits a note for each complete line. The caller holds the printer's lock.
func (e *Emitter) writeText(text string) {
	for {
		line, rest, whole := strings.Cut(text, "\n")
		e.line.WriteString(line)
		if !whole {
			return
		}
		e.note()
		text = rest
	}
}

// Flush emits an incomplete line as a note.
func (e *Emitter) Flush() {
	e.Printer.mu.Lock()
	defer e.Printer.mu.Unlock()
	e.note()
}

func (e *Emitter) note() {
	if line := strings.TrimSpace(e.line.String()); line != "" {
		e.write(noteEvent{e.Head("note"), line})
	}
	e.line.Reset()
}

// End emits the outcome of a change.
func (e *Emitter) End(addon string, outcome Outcome, undo string) {
	e.Flush()
	e.Emit(endEvent{e.Head("end"), e.Printer.Sanitize(addon), outcome, e.Printer.WithServerURL(e.Printer.Pastable(undo))})
}

// JSON encodes doc on one line without HTML escaping.
func JSON(doc any) (json.RawMessage, error) {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(doc); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(text.Bytes(), []byte("\n")), nil
}
