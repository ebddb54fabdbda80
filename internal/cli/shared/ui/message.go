package ui

import (
	"fmt"
	"strings"
)

// Wrapped prints a string or Styled text as Advice, after a trusted prefix. On a terminal, it wraps with a hanging
// indent.
func (p *Printer) Wrapped(before string, text any) { p.printWrapped(before, Advice(text)) }

// WrappedLiteral is like Wrapped for text that a user or a chart chose, to which nothing is added.
func (p *Printer) WrappedLiteral(before, text string) { p.printWrapped(before, Style(Normal, text)) }

func (p *Printer) printWrapped(before string, text Styled) {
	cell := p.prepare(text)
	var out strings.Builder
	for _, line := range p.layout().wrap(before, cell, Width(before)) {
		out.WriteString(line.prefix + p.paint(cell.Role, line.text) + "\n")
	}
	p.Raw(out.String())
}

// Message prints text after a label and a space, like Wrapped.
func (p *Printer) Message(label Styled, text string) { p.Wrapped(p.sprintf("%s ", label), text) }

// Hintf prints a hint as a Message.
func (p *Printer) Hintf(format string, args ...any) {
	p.Message(Style(Normal, "hint:"), fmt.Sprintf(format, args...))
}

// Warnf prints a warning as a Message.
func (p *Printer) Warnf(format string, args ...any) {
	p.Message(Style(Changed, "warning:"), fmt.Sprintf(format, args...))
}

// Notef prints a note as a Message.
func (p *Printer) Notef(format string, args ...any) {
	p.Message(Style(Normal, "note:"), fmt.Sprintf(format, args...))
}

// WaitingFor prints what a command is waiting for as a Message.
func (p *Printer) WaitingFor(reason string) {
	p.Message(Style(Normal, "waiting for"), reason)
}
