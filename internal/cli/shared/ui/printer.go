// Package ui prints text, tables, YAML and events, with secrets redacted and control characters removed.
package ui

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
	"golang.org/x/term"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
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

// Printf prints with sanitized arguments. The format itself is trusted.
func (p *Printer) Printf(format string, args ...any) {
	clean := make([]any, len(args))
	for i, a := range args {
		clean[i] = p.Safe(a)
	}
	p.Raw(p.WithServerURL(fmt.Sprintf(p.toASCII(format), clean...)))
}

// suggestedCommand matches the start of a suggested command that talks to a server.
var suggestedCommand = lazy.Regexp(`\bzae addon (list\b|outdated\b|search\b|upgrade --all|backups?\b|restore\b|(plan|inputs) --addon |` +
	`(add|adopt|auto-update|diff|discard|events|export|history|install|logs|open|refresh|remove|rerun|restart|resume|rollback|show|status|suspend|upgrade|values) [a-z0-9'.])` +
	`|\bzae (service|capability) (list\b|(create|status|show) [a-z])`)

// WithServerURL adds --url to the commands suggested in text, so that they reach the same server.
func (p *Printer) WithServerURL(text string) string {
	if p.ServerURL == nil || !suggestedCommand().MatchString(text) || p.ServerURL() == "" {
		return text
	}
	return suggestedCommand().ReplaceAllStringFunc(text, func(command string) string {
		words := strings.SplitN(command, " ", 4)
		return strings.Join(slices.Insert(words, 3, "--url", p.ServerURL()), " ")
	})
}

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

// Redraw replaces the last n lines of a live terminal.
func (p *Printer) Redraw(n int, lines []string) {
	if n > 0 {
		p.Raw(fmt.Sprintf("\x1b[%dA\x1b[J", n))
	}
	p.Raw(strings.Join(lines, "\n") + "\n")
}

// write writes text and records the first error. The caller must hold p.mu.
func (p *Printer) write(text string) {
	if _, err := io.WriteString(p.Writer, text); err != nil && p.err == nil {
		p.err = err
	}
}

// Wrapped prints text after a prefix, wrapped with a hanging indent.
func (p *Printer) Wrapped(before string, text any) {
	at := Width(before)
	if p.Width > 0 && at > p.Width/2 {
		at = Indent
	}
	room := 0
	if p.Width > 0 {
		room = p.Width - Width(before)
	}
	role := Normal
	if s, ok := text.(Styled); ok {
		role = s.Role
	}
	for i, part := range Wrap(p.Plain(text), room) {
		if i > 0 {
			before = strings.Repeat(" ", at)
		}
		p.Raw(before + p.paint(role, part) + "\n")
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

// toASCII replaces zae's own symbols on a terminal without UTF-8.
func (p *Printer) toASCII(text string) string {
	if !p.ASCII {
		return text
	}
	return asciiFallback.Replace(text)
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

// IsTerminal reports whether a stream is a terminal.
func IsTerminal(v any) bool {
	f, ok := v.(*os.File)
	return ok && f != nil && term.IsTerminal(int(f.Fd()))
}
