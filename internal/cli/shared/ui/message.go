package ui

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

// commandStart matches the beginning of a command that a message suggests.
var commandStart = lazy.Regexp(`\b(zae|kubectl|helm|restic|docker|git|ctr|k3d|minikube|kind load|while sleep|while \(\$true\)) `)

// Message prints text after a label and a space. On a terminal, it wraps between words with a hanging indent. It never breaks a word,
// or the text from a command onward, so that both can be copied.
func (p *Printer) Message(label Styled, text string) {
	if p.Width == 0 || p.Events != nil {
		p.Printf("%s %s\n", label, text)
		return
	}
	indent := Width(label.Text) + 1
	var lines []string
	line := ""
	for _, part := range unbreakableParts(p.WithServerURL(p.Sanitize(text))) {
		overflows := indent+Width(strings.TrimRight(line+part, " ")) > p.Width
		if overflows && strings.TrimSpace(line) != "" {
			lines = append(lines, strings.TrimRight(line, " "))
			line = ""
		}
		line += part
	}
	lines = append(lines, line)
	p.Raw(p.paint(label.Role, label.Text) + " " + strings.Join(lines, "\n"+strings.Repeat(" ", indent)) + "\n")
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

// unbreakableParts splits text after each space up to its first command.
func unbreakableParts(text string) []string {
	at := commandStart().FindStringIndex(text)
	if at == nil {
		return strings.SplitAfter(text, " ")
	}
	parts := strings.SplitAfter(text[:at[0]], " ")
	parts[len(parts)-1] += text[at[0]:]
	return parts
}
