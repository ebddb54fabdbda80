package render

import "zaentrum.io/zae/internal/base/display"

// Note is a warning about a render that succeeded.
type Note struct {
	// Object and Source are the Kind/name and the template, if the note is about one object.
	Object, Source string
	Message        string
	// SkippedSchema means that Source is a subchart's schema that was not used.
	SkippedSchema bool
	// HelmFailsAt is the template and position at which Helm fails without the adjustment, if known.
	HelmFailsAt string
}

func (n Note) String() string {
	if n.Object == "" {
		return n.Message
	}
	return n.Object + ": " + n.Message
}

// Notes is a list of notes.
type Notes []Note

// NotesOf returns notes about the whole chart.
func NotesOf(messages []string) (notes Notes) {
	for _, message := range messages {
		notes = append(notes, Note{Message: message})
	}
	return notes
}

// Strings returns a line for each note.
func (notes Notes) Strings() (lines []string) {
	for _, n := range notes {
		lines = append(lines, n.String())
	}
	return lines
}

// Limit replaces the end of a longer list with a count.
func (notes Notes) Limit(limit int) Notes {
	if len(notes) <= limit {
		return notes
	}
	return append(notes[:limit-1:limit-1], Note{Message: display.More(len(notes) - limit + 1)})
}
