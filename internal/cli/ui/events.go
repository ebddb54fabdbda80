package ui

import (
	"bytes"
	"encoding/json"
	"strings"
	"time"
)

// With --events all of standard error is JSON, one object a line, and nobody is asked. Standard output stays the answer.

// EventHead is what every event starts with.
type EventHead struct {
	// Time is RFC 3339, in UTC.
	Time string `json:"time"`
	// Event is note, plan, state, end or error.
	Event string `json:"event"`
}

// noteEvent is a line of the conversation.
type noteEvent struct {
	EventHead
	Message string `json:"message"`
}

// endEvent says how a change of an addon ended, whatever the command ends with.
type endEvent struct {
	EventHead
	Addon   string  `json:"addon"`
	Outcome Outcome `json:"outcome"`
	// Undo is the command that leads back to what was there before; empty where nothing is to be undone, or no one
	// command does.
	Undo string `json:"undo,omitempty"`
}

// Outcome is how a change of an addon ended. It is closed: meanings never change.
type Outcome string

const (
	EndInstalled Outcome = "installed" // accepted, and not known to be Ready
	EndReady     Outcome = "ready"     // Ready and registered
	EndPlanned   Outcome = "planned"   // left planned; nothing of it was installed
	EndUnchanged Outcome = "unchanged" // nothing was to be changed
	EndReverted  Outcome = "put-back"  // as it was before the command; nothing was installed
	EndLeft      Outcome = "left"      // neither installed nor put back: somebody else changed it, or that failed
)

// Emitter writes events to standard error.
type Emitter struct {
	Printer *Printer
	Now     func() time.Time
	line    strings.Builder // of the conversation, not complete yet
}

func (e *Emitter) Head(kind string) EventHead {
	return EventHead{e.Now().UTC().Format(time.RFC3339Nano), kind}
}

// Emit writes one event. Texts in it are fit to be shown.
func (e *Emitter) Emit(event any) {
	e.Printer.mu.Lock()
	defer e.Printer.mu.Unlock()
	e.write(event)
}

func (e *Emitter) write(event any) {
	raw, err := JSON(event)
	if err != nil {
		return // plain data; there is nothing of it that JSON cannot hold
	}
	e.Printer.write(EscapeControls(string(raw)) + "\n")
}

// writeText takes a piece of the conversation, and makes a note of each line. The printer has the lock.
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

// Flush makes a note of what is not complete.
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

// End tells how a change of an addon ended.
func (e *Emitter) End(addon string, how Outcome, undo string) {
	e.Flush()
	e.Emit(endEvent{e.Head("end"), e.Printer.Sanitize(addon), how, e.Printer.WithServerURL(e.Printer.Sanitize(undo))})
}

// JSON is JSON on one line, without what is escaped for web pages only.
func JSON(doc any) (json.RawMessage, error) {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(doc); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(text.Bytes(), []byte("\n")), nil
}
