// Package ui prints text, tables, YAML and events, with secrets redacted and control characters removed.
package ui

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"strings"
	"sync"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
	"golang.org/x/term"

	"zaentrum.io/zae/internal/base/display"
)

// Printer writes to a stream, removing control characters and secrets from format arguments. It is safe for concurrent
// use, since --debug lines come from other goroutines.
type Printer struct {
	mu       sync.Mutex // guards Writer, err and the emitter's pending line
	Writer   io.Writer
	Redactor *Redactor
	color    bool
	Live     bool // the cursor may be moved
	TTY      bool
	ASCII    bool     // the terminal does not support UTF-8
	Width    int      // 0 disables wrapping
	Height   int      // 0 if unknown
	Events   *Emitter // set with --events
	err      error
	// ServerURL returns the --url to add to suggested commands, if any. It may be nil.
	ServerURL func() string
	Commands  CommandTree
}

// DetectTerminal detects the stream's capabilities without querying the terminal. plain disables all escape sequences.
func (p *Printer) DetectTerminal(plain, utf bool) {
	f, ok := p.Writer.(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return
	}
	p.TTY, p.ASCII = true, !utf
	if width, height, err := term.GetSize(int(f.Fd())); err == nil {
		p.Width, p.Height = width, height
	}
	p.color = !plain
	p.Live = !plain
	if !plain {
		lipgloss.EnableLegacyWindowsANSI(f)
	}
}

// Flush writes any incomplete event.
func (p *Printer) Flush() {
	if p.Events != nil {
		p.Events.Flush()
	}
}

// Err returns the first write error.
func (p *Printer) Err() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.err
}

// Printf prints prose with sanitized arguments; the format itself is trusted. It adds --url to suggested commands and,
// on a terminal, wraps each complete line.
func (p *Printer) Printf(format string, args ...any) {
	var out strings.Builder
	for line := range strings.Lines(p.sprintf(format, args...)) {
		text, complete := strings.CutSuffix(line, "\n")
		text = p.WithServerURL(text)
		if complete {
			text = strings.Join(p.layout().Line(text), "\n") + "\n"
		}
		out.WriteString(text)
	}
	p.Raw(out.String())
}

// Verbatimf is Printf for text that must be neither wrapped nor rewritten: documents, logs, diffs, names and values.
func (p *Printer) Verbatimf(format string, args ...any) { p.Raw(p.sprintf(format, args...)) }

func (p *Printer) sprintf(format string, args ...any) string {
	clean := make([]any, len(args))
	for i, a := range args {
		clean[i] = p.Safe(a)
	}
	return fmt.Sprintf(p.toASCII(format), clean...)
}

func (p *Printer) layout() Layout { return Layout{Width: p.Width, Commands: p.Commands} }

// Raw writes text without sanitizing it. With --events, each line becomes a note.
func (p *Printer) Raw(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.Events != nil {
		p.Events.writeText(text)
		return
	}
	p.write(text)
}

// Redraw replaces the last n rows of a live terminal.
func (p *Printer) Redraw(n int, lines []string) {
	if n > 0 {
		p.Raw(fmt.Sprintf("\x1b[%dA\x1b[J", n))
	}
	p.Raw(strings.Join(lines, "\n") + "\n")
}

// Rows returns the number of rows that lines occupy. The terminal continues a long command on the next row.
func (p *Printer) Rows(lines []string) int {
	rows := len(lines)
	for _, line := range lines {
		if p.Width > 0 {
			rows += max(Width(line)-1, 0) / p.Width
		}
	}
	return rows
}

// write writes text and records the first error. The caller must hold p.mu.
func (p *Printer) write(text string) {
	if _, err := io.WriteString(p.Writer, text); err != nil && p.err == nil {
		p.err = err
	}
}

// Write implements io.Writer using Raw.
func (p *Printer) Write(text []byte) (int, error) {
	p.Raw(string(text))
	return len(text), p.Err()
}

// Safe sanitizes and styles a format argument.
func (p *Printer) Safe(a any) any {
	switch v := a.(type) {
	case nil:
		return ""
	case Styled:
		return p.paint(v.Role, p.Sanitize(v.Text))
	case error:
		return p.Sanitize(v.Error())
	case fmt.Stringer:
		return p.Sanitize(v.String())
	}
	if v := reflect.ValueOf(a); v.Kind() == reflect.String {
		return p.Sanitize(v.String())
	}
	return a
}

// paint colors sanitized text if colors are enabled.
func (p *Printer) paint(r Role, text string) string {
	if !p.color || r == Normal || text == "" {
		return text
	}
	return r.Style().Render(text)
}

// Sanitize removes secrets and control characters. It redacts twice, because removing a character may reassemble a
// secret.
func (p *Printer) Sanitize(text string) string {
	return p.toASCII(p.Redactor.Redact(display.Printable(p.Redactor.Redact(text))))
}

var asciiFallback = strings.NewReplacer("…", "...", "→", "->")

// toASCII replaces zae's own symbols on a terminal without UTF-8, except in the quoted arguments of commands.
func (p *Printer) toASCII(text string) string {
	if !p.ASCII {
		return text
	}
	words := splitWords(text)
	for i, w := range words {
		if !strings.HasPrefix(w.bare, "'") {
			words[i].text = asciiFallback.Replace(w.text)
		}
	}
	return joinWords(words)
}

// Pastable returns command, or "" if sanitizing would change one of its arguments.
func (p *Printer) Pastable(command string) string {
	if p.Sanitize(command) != command {
		return ""
	}
	return command
}

// truncate shortens sanitized text to room cells, ending with an ellipsis.
func (p *Printer) truncate(text string, room int) string {
	return ansi.Truncate(text, room, p.toASCII("…"))
}

// StatusLine overwrites the current line of a live terminal. Empty text clears it.
func (p *Printer) StatusLine(text string) {
	if !p.Live {
		return
	}
	if text = p.Sanitize(text); p.Width > 1 {
		text = p.truncate(text, p.Width-1)
	}
	p.Raw("\r" + text + "\x1b[K")
}

// Mark returns a check mark or cross on a UTF-8 terminal, and otherwise nothing.
func (p *Printer) Mark(r Role) Styled {
	sign := map[Role]string{Good: "✔ ", Bad: "✗ "}[r]
	if !p.TTY || p.ASCII || sign == "" {
		return Styled{}
	}
	return Style(r, sign)
}

// Utf8Locale reports whether the locale uses UTF-8, following POSIX precedence.
func Utf8Locale(env func(string) string) bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if v := strings.ToLower(env(name)); v != "" {
			return strings.Contains(v, "utf-8") || strings.Contains(v, "utf8")
		}
	}
	return false
}

// Plain returns a cell's sanitized text without styling.
func (p *Printer) Plain(c any) string {
	if s, ok := c.(Styled); ok {
		return p.Sanitize(s.Text)
	}
	return fmt.Sprint(p.Safe(c))
}

// prepare returns a cell as it is laid out: sanitized and, if it is advice or a command, with --url.
func (p *Printer) prepare(c any) Styled {
	cell, _ := c.(Styled)
	cell.Text = p.Plain(c)
	switch {
	case cell.content == contentAdvice:
		cell.Text = p.WithServerURL(cell.Text)
	case cell.content == contentCommand && p.ServerURL != nil && p.ServerURL() != "":
		cell.Text += " --url " + p.ServerURL()
	}
	return cell
}

// IsTerminal reports whether a stream is a terminal.
func IsTerminal(v any) bool {
	f, ok := v.(*os.File)
	return ok && f != nil && term.IsTerminal(int(f.Fd()))
}
