package ui

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Layout wraps all of zae's prose: messages, tables and help. It breaks lines between words, and never inside a command
// or between a flag and its value. What is longer than a line is left to the terminal, so that it can still be copied.
type Layout struct {
	Width    int // 0 disables wrapping
	Commands CommandTree
}

// minTextWidth is the least room after a label in which a long text starts. With less, it starts on the next line.
const minTextWidth = 24

// part is text that stays on one line, with the spaces that follow it.
type part struct {
	text string
	kind partKind
}

type partKind int

const (
	partWord partKind = iota
	partFlags
	partCommand
)

// line is a line of wrapped text, after its label or indentation.
type line struct{ prefix, text string }

// Paragraph wraps text without indentation.
func (l Layout) Paragraph(text string) []string { return joinLines(l.wrap("", Advice(text), 0)) }

// Line wraps a formatted line. It continues in the line's second column or, if there is none, with more indentation.
func (l Layout) Line(text string) []string {
	if l.fits(text) {
		return []string{text}
	}
	body := strings.TrimLeft(text, " ")
	hang := len(text) - len(body) + ColumnGap
	if label := l.firstColumn(body); label != "" {
		body = body[len(label):]
		hang = Width(strings.TrimSuffix(text, body))
	}
	return joinLines(l.wrap(strings.TrimSuffix(text, body), Advice(body), hang))
}

// List wraps the lines of a list as Line does. If one second column has to start on the next line, all of them do.
func (l Layout) List(lines []string) []string {
	stacked := slices.ContainsFunc(lines, func(text string) bool {
		head := l.columnHead(text)
		return head != "" && !l.fits(text) && !l.hasRoomAfter(head)
	})

	var out []string
	for _, text := range lines {
		head := l.columnHead(text)
		if stacked && head != "" && l.fits(text) {
			indent := spaces(min(Width(head), 2*Indent))
			out = append(out, strings.TrimRight(head, " "), indent+strings.TrimPrefix(text, head))
		} else {
			out = append(out, l.Line(text)...)
		}
	}
	return out
}

// columnHead returns the start of a line up to its second column, or "" if it has no columns.
func (l Layout) columnHead(text string) string {
	body := strings.TrimLeft(text, " ")
	label := l.firstColumn(body)
	if label == "" {
		return ""
	}
	return strings.TrimSuffix(text, body) + label
}

// firstColumn returns text through its first column gap, or "" if it has no columns.
func (l Layout) firstColumn(text string) string {
	words := splitWords(text)
	last := slices.IndexFunc(words, func(w word) bool { return strings.HasSuffix(ansi.Strip(w.text), spaces(ColumnGap)) })
	label := joinWords(words[:last+1])
	if !l.fits(strings.TrimRight(label, " ")) || slices.ContainsFunc(l.split(Advice(label)), part.isCommand) {
		return ""
	}
	return label
}

// Example breaks a line of an example as its author would: with a backslash, outside quotes. The shell still reads it as
// one command.
func (l Layout) Example(text string) []string {
	var lines []string
	current := ""
	words := splitWords(text)
	for i, w := range words {
		next := current + strings.TrimRight(w.text, " ")
		if i < len(words)-1 {
			next += ` \`
		}
		if !l.fits(next) && strings.TrimSpace(current) != "" && w.bare != `\` {
			lines = append(lines, current+`\`)
			current = spaces(Indent)
		}
		current += w.text
	}
	return append(lines, current)
}

func (l Layout) fits(text string) bool { return l.Width <= 0 || Width(text) <= l.Width }

// hasRoomAfter reports whether a long text can start on the line of its label.
func (l Layout) hasRoomAfter(head string) bool {
	return l.Width-Width(head) >= min(minTextWidth, l.Width/2)
}

// wrap lays out text after head, and indents the following lines by hang.
func (l Layout) wrap(head string, text Styled, hang int) []line {
	if text.Text == "" || l.fits(head+text.Text) {
		return []line{{head, text.Text}}
	}

	var lines []line
	endHead := func(indent int) {
		if label := strings.TrimRight(head, " "); label != "" {
			lines = append(lines, line{prefix: label})
		}
		head = spaces(indent)
	}
	if !l.hasRoomAfter(head) {
		hang = min(hang, 2*Indent)
		endHead(hang)
	}

	for i, text := range fill(l.split(text), l.Width-Width(head), l.Width-hang) {
		if i > 0 {
			head = spaces(hang)
		}
		if indent := l.indent(Width(head), text); indent < Width(head) {
			endHead(indent)
		}
		lines = append(lines, line{head, text})
	}
	return lines
}

// indent returns the indentation for text that belongs at column. Text that is too long for it moves to the left, if
// it then fits or the column is far to the right.
func (l Layout) indent(column int, text string) int {
	overflows := column+Width(text) > l.Width
	gainsRoom := Indent+Width(text) <= l.Width || column > l.Width/4
	if overflows && gainsRoom {
		return min(column, Indent)
	}
	return column
}

// cellLines wraps a table's cell. Unlike prose, it also splits long words, such as image references.
func (l Layout) cellLines(cell Styled, width int) []string {
	if l.Width <= 0 || Width(cell.Text) <= width {
		return []string{cell.Text}
	}
	var parts []part
	for _, p := range splitLongQuotes(l.split(cell), width) {
		for p.kind == partWord && Width(strings.TrimRight(p.text, " ")) > width {
			first := ansi.Truncate(p.text, width, "")
			if first == "" { // a single character is wider than the column
				break
			}
			if at := strings.LastIndexByte(first, '/'); at > len(first)/3 {
				first = first[:at+1]
			}
			parts = append(parts, part{text: first})
			p.text = p.text[len(first):]
		}
		parts = append(parts, p)
	}
	return fill(parts, width, width)
}

// split divides text into commands, runs of flags, and words.
func (l Layout) split(text Styled) []part {
	if text.content == contentCommand {
		return []part{{text.Text, partCommand}}
	}
	var parts []part
	piped := false // the previous command ends with an operator
	for words := splitWords(text.Text); len(words) > 0; {
		kind := partWord
		n := 1
		if text.content == contentAdvice {
			kind, n = l.firstPart(words)
		}
		if piped && kind != partCommand { // an unknown program, which runs to the end of its clause
			n = clauseLength(words)
		}

		if piped {
			parts[len(parts)-1].text += joinWords(words[:n])
		} else {
			parts = append(parts, part{joinWords(words[:n]), kind})
		}
		piped = parts[len(parts)-1].isCommand() && slices.Contains(operators, words[n-1].bare)
		words = words[n:]
	}
	return parts
}

// firstPart returns the kind of the part that words begin with, and its number of words.
func (l Layout) firstPart(words []word) (partKind, int) {
	if n := l.Commands.commandLength(words); n > 0 {
		return partCommand, n
	}
	if n := flagsLength(words); n > 0 {
		return partFlags, n
	}
	return partWord, 1
}

// splitLongQuotes splits each quotation that is wider than a line into its words.
func splitLongQuotes(parts []part, width int) []part {
	var out []part
	for _, p := range parts {
		if p.kind != partWord || Width(strings.TrimRight(p.text, " ")) <= width {
			out = append(out, p)
			continue
		}
		for text := range strings.SplitAfterSeq(p.text, " ") {
			out = append(out, part{text: text})
		}
	}
	return out
}

// fill puts as many parts on each line as fit: in firstWidth on the first, and in width on the others. Of two commands
// that a semicolon separates, the second one is on a later line.
func fill(parts []part, firstWidth, width int) []string {
	parts = splitLongQuotes(parts, width)
	var lines []string
	current := ""
	room := firstWidth
	endLine := func() {
		if text := strings.TrimRight(current, " "); text != "" {
			lines = append(lines, text)
			current = ""
			room = width
		}
	}

	for i, p := range parts {
		text := strings.TrimRight(p.text, " ")
		if Width(current+text) > room {
			endLine()
		}
		current += p.text
		if p.isCommand() && strings.HasSuffix(text, ";") && slices.ContainsFunc(parts[i+1:], part.isCommand) {
			endLine()
		}
	}
	endLine()
	return lines
}

func (p part) isCommand() bool { return p.kind == partCommand }

func joinLines(lines []line) []string {
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = l.prefix + l.text
	}
	return out
}

func spaces(n int) string { return strings.Repeat(" ", max(n, 0)) }
