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

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/term"

	"zaentrum.io/zae/internal/lazy"
)

// Printer writes lines of our own format with text from anywhere: every argument that is text loses its
// control characters and the secrets this command was given.
//
// Lines of --debug come from whoever asks the instance, which may be beside who tells something.
type Printer struct {
	mu       sync.Mutex // of w, fail and what events has of a line
	Writer   io.Writer
	Redactor *Redactor
	color    bool
	Live     bool     // the cursor may be moved
	TTY      bool     // a terminal, whatever it can do
	ASCII    bool     // a terminal that shows nothing else
	Width    int      // 0: lines are not cut
	Height   int      // 0: not known
	Events   *Emitter // of a conversation in JSON; nil for text
	err      error
	// ServerURL is the instance that commands which are told have to name, fit for a shell; nil where they need not, or empty.
	ServerURL func() string
}

// DetectTerminal finds out what the stream can do; plain forbids every escape byte, and utf tells whether, by the environment,
// terminals take UTF-8. The terminal itself is never asked.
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
}

// Flush writes what is not complete.
func (p *Printer) Flush() {
	if p.Events != nil {
		p.Events.Flush()
	}
}

func (p *Printer) Err() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.err
}

func (p *Printer) Printf(format string, args ...any) {
	clean := make([]any, len(args))
	for i, a := range args {
		clean[i] = p.Safe(a)
	}
	p.Raw(p.WithServerURL(fmt.Sprintf(p.ToASCII(format), clean...)))
}

// suggestedCommand is a command for an instance, as people are told to give it, with the start of what follows.
var suggestedCommand = lazy.Regexp(`\bzae addon (list\b|(add|events|export|install|open|remove|rollback|status|upgrade|values) [a-z0-9'])`)

// WithServerURL is text whose commands talk to the instance that this one talks to, also where another one is the usual.
func (p *Printer) WithServerURL(text string) string {
	if p.ServerURL == nil || !suggestedCommand().MatchString(text) || p.ServerURL() == "" {
		return text
	}
	return suggestedCommand().ReplaceAllStringFunc(text, func(told string) string {
		words := strings.SplitN(told, " ", 4)
		return strings.Join(slices.Insert(words, 3, "--url", p.ServerURL()), " ")
	})
}

// Raw writes text as it is; of a conversation in JSON, notes of its lines.
func (p *Printer) Raw(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.Events != nil {
		p.Events.writeText(text)
		return
	}
	p.write(text)
}

// EraseLines takes the last lines off a terminal that can be drawn on.
func (p *Printer) EraseLines(lines int) { p.Raw(fmt.Sprintf("\x1b[%dA\x1b[J", lines)) }

// write is for who holds the lock.
func (p *Printer) write(text string) {
	if _, err := io.WriteString(p.Writer, text); err != nil && p.err == nil {
		p.err = err
	}
}

// Wrapped is a line after an indent or heading, broken at the width, that goes on below where it began.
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

// Write takes text that is written as it is, and remembers a failure.
func (p *Printer) Write(text []byte) (int, error) {
	p.Raw(string(text))
	return len(text), p.Err()
}

// Safe makes an argument fit to be shown.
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

// paint is text that may be shown, in the colours of its role where there are any.
func (p *Printer) paint(r Role, text string) string {
	if !p.color || r == Normal || text == "" {
		return text
	}
	return r.Style().Render(text)
}

// Sanitize hides twice: characters that are dropped may have stood inside a secret.
func (p *Printer) Sanitize(text string) string {
	return p.ToASCII(p.Redactor.Redact(Printable(p.Redactor.Redact(text))))
}

// asciiFallback are our own signs for terminals that have no others than ASCII's.
var asciiFallback = strings.NewReplacer("…", "...", "→", "->")

// ToASCII writes our own signs in ASCII where the terminal shows nothing else. What others wrote stays as it is.
func (p *Printer) ToASCII(text string) string {
	if !p.ASCII {
		return text
	}
	return asciiFallback.Replace(text)
}

// Truncate shortens text to a number of cells.
func (p *Printer) Truncate(text string, room int) string {
	if p.ASCII {
		return ansi.Truncate(text, max(room, 0), strings.Repeat(".", min(max(room, 0), 3)))
	}
	return Truncate(text, room)
}

// Mark is a sign before a line of a terminal that has it; nothing elsewhere.
func (p *Printer) Mark(r Role) Styled {
	sign := map[Role]string{Good: "✔ ", Bad: "✗ "}[r]
	if !p.TTY || p.ASCII || sign == "" {
		return Styled{}
	}
	return Style(r, sign)
}

// Utf8Locale tells whether the environment says that terminals take UTF-8, as POSIX has it: the first of these that is set.
func Utf8Locale(env func(string) string) bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if v := strings.ToLower(env(name)); v != "" {
			return strings.Contains(v, "utf-8") || strings.Contains(v, "utf8")
		}
	}
	return false
}

// Plain is a cell's text without its style.
func (p *Printer) Plain(c any) string {
	if s, ok := c.(Styled); ok {
		return p.Sanitize(s.Text)
	}
	return fmt.Sprint(p.Safe(c))
}

func IsTerminal(v any) bool {
	f, ok := v.(*os.File)
	return ok && f != nil && term.IsTerminal(int(f.Fd()))
}
