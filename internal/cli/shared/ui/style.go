package ui

import (
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Role is the meaning of a piece of text. Roles map to the terminal's 16-color palette, which is readable on any
// background.
type Role int

// Text roles.
const (
	Normal Role = iota
	Strong
	Faint
	Good
	Changed
	Bad
)

// Style returns the role's appearance.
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

// Styled is text with a role.
type Styled struct {
	Role Role
	Text string
}

// Style attaches a role to text.
func Style(r Role, text string) Styled { return Styled{r, text} }

// Width returns the number of terminal cells that text occupies.
func Width(text string) int { return lipgloss.Width(text) }

// Truncate shortens text to room cells, ending with an ellipsis.
func Truncate(text string, room int) string {
	if room <= 0 {
		return ""
	}
	return ansi.Truncate(text, room, "…")
}
