package ui

import (
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Role is what a text is. How that looks is said here and nowhere else, in the sixteen colours that the
// person's own terminal defines: no background has to be known for them to be readable.
type Role int

const (
	Normal Role = iota
	Strong      // what to look at first
	Faint       // what may be skipped
	Good
	Changed
	Bad
)

func (r Role) Style() lipgloss.Style {
	s := lipgloss.NewStyle()
	switch r {
	case Strong:
		return s.Bold(true)
	case Faint:
		return s.Faint(true)
	case Good:
		return s.Foreground(lipgloss.Green)
	case Changed:
		return s.Foreground(lipgloss.Yellow)
	case Bad:
		return s.Foreground(lipgloss.Red)
	default:
		return s
	}
}

type Styled struct {
	Role Role
	Text string
}

// Style is text that is shown as what it is where colours are.
func Style(r Role, text string) Styled { return Styled{r, text} }

// Width is how much room text takes on a terminal.
func Width(text string) int { return lipgloss.Width(text) }

// Truncate shortens text to a number of cells, the last being an ellipsis.
func Truncate(text string, room int) string {
	if room <= 0 {
		return ""
	}
	return ansi.Truncate(text, room, "…")
}
