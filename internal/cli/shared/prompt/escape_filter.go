package prompt

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// escapeFilter passes text, colors, cursor movement and erasing to a terminal, and drops all other escape sequences. A
// reply to a terminal query would mix with the user's input or arrive after zae exits.
type escapeFilter struct {
	tty     *os.File
	pending []byte // an incomplete sequence
}

func (q *escapeFilter) Write(b []byte) (int, error) {
	rest := slices.Concat(q.pending, b)
	q.pending = nil
	var out bytes.Buffer
	for len(rest) > 0 {
		n, draws := nextSequence(rest)
		if n == 0 {
			q.pending = bytes.Clone(rest)
			break
		}
		if draws {
			out.Write(rest[:n])
		}
		rest = rest[n:]
	}
	if _, err := q.tty.Write(out.Bytes()); err != nil {
		return 0, err
	}
	return len(b), nil
}

// nextSequence returns the length of the next character or escape sequence (0 if incomplete), and whether it only
// affects the display.
func nextSequence(b []byte) (n int, draws bool) {
	if b[0] != ansi.ESC {
		if !utf8.FullRune(b) {
			return 0, false
		}
		r, n := utf8.DecodeRune(b)
		return n, strings.ContainsRune("\b\t\n\r", r) || (!unicode.IsControl(r) && (r != utf8.RuneError || n > 1))
	}
	p := ansi.GetParser()
	defer ansi.PutParser(p)
	seq, _, n, state := ansi.DecodeSequence(b, ansi.NormalState, p)
	if state != ansi.NormalState {
		return 0, false
	}
	switch string(seq) {
	case ansi.ReverseIndex, ansi.ShowCursor, ansi.HideCursor, ansi.SetModeBracketedPaste, ansi.ResetModeBracketedPaste:
		return n, true
	}
	cmd := ansi.Cmd(p.Command())
	return n, ansi.HasCsiPrefix(seq) && cmd.Prefix() == 0 && cmd.Intermediate() == 0 && strings.IndexByte(drawing, cmd.Final()) >= 0
}

// drawing lists the final bytes of sequences that move, erase, insert, scroll and style.
const drawing = "@ABCDEFGHIJKLMPSTXZ`abdefm"

// Read, Close and Fd let Bubble Tea recognize the filter as a terminal.
func (q *escapeFilter) Read(b []byte) (int, error) { return q.tty.Read(b) }

// Close leaves the terminal open.
func (q *escapeFilter) Close() error { return nil }

func (q *escapeFilter) Fd() uintptr { return q.tty.Fd() }
