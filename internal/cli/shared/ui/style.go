package ui

import (
	"fmt"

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
	Role    Role
	Text    string
	content content
}

// content decides how text is searched for commands.
type content int

const (
	contentLiteral content = iota // has no commands
	contentAdvice                 // may have some
	contentCommand                // is one
)

// Style attaches a role to text.
func Style(r Role, text string) Styled { return Styled{Role: r, Text: text} }

// Advice marks a string or Styled text as a message of zae or its server, which may suggest commands. In a Table, those
// get --url and stay on one line. Do not use it for text that a user or a chart chose.
func Advice(text any) Styled {
	advice, isStyled := text.(Styled)
	if !isStyled {
		advice.Text = fmt.Sprint(text)
	}
	advice.content = contentAdvice
	return advice
}

// ServerCommand marks a cell as a command that the server declares, and that is therefore not in the CommandTree.
func ServerCommand(command string) Styled { return Styled{Text: command, content: contentCommand} }

// Width returns the number of terminal cells that text occupies.
func Width(text string) int { return lipgloss.Width(text) }

// Truncate shortens text to room cells, ending with an ellipsis.
func Truncate(text string, room int) string {
	if room <= 0 {
		return ""
	}
	return ansi.Truncate(text, room, "…")
}
