package cli

import (
	"strings"

	"zaentrum.io/zae/internal/cli/ui"
)

// reflow is a text of paragraphs and of entries, which are indented, in lines of so many cells. Where it is narrower than what
// the text is written to, paragraphs are filled anew.
func reflow(text string, width int) string {
	if width >= maxHelpWidth {
		return text
	}
	var out, paragraph []string
	flush := func() {
		if len(paragraph) > 0 {
			out = append(out, ui.Wrap(strings.Join(paragraph, " "), width)...)
			paragraph = nil
		}
	}
	for line := range strings.SplitSeq(text, "\n") {
		if line != "" && !strings.HasPrefix(line, " ") {
			paragraph = append(paragraph, line)
			continue
		}
		flush()
		out = append(out, wrapLine(line, width)...)
	}
	flush()
	return strings.Join(out, "\n")
}

// wrapHanging breaks lines that are too long, and goes on below their text.
func wrapHanging(text string, width int) string {
	var out []string
	for line := range strings.SplitSeq(text, "\n") {
		out = append(out, wrapLine(strings.TrimRight(line, " "), width)...)
	}
	return strings.Join(out, "\n")
}

// wrapLine is one line, and what of it has to go on below its text: what stands after the last gap of two spaces in its first
// half, or after its indent.
func wrapLine(line string, width int) []string {
	if ui.Width(line) <= width {
		return []string{line}
	}
	at := len(line) - len(strings.TrimLeft(line, " "))
	if gap := strings.LastIndex(line[:min(len(line), width/2)], "  "); gap >= at {
		at = gap + 2
	}
	parts := ui.Wrap(line[at:], width-at)
	out := []string{line[:at] + parts[0]}
	for _, part := range parts[1:] {
		out = append(out, strings.Repeat(" ", at)+part)
	}
	return out
}

// wrapShell breaks lines of a shell that are too long as a shell lets them be broken, outside of quotes.
func wrapShell(text string, width int) string {
	var out []string
	for line := range strings.SplitSeq(text, "\n") {
		for ui.Width(line) > width {
			at, quote := 0, rune(0)
			indent := len(line) - len(strings.TrimLeft(line, " "))
			for i, r := range line {
				switch {
				case quote != 0 && r == quote:
					quote = 0
				case quote == 0 && (r == '\'' || r == '"'):
					quote = r
				case quote == 0 && r == ' ' && i > indent && i+2 <= width && line[i+1:] != "\\":
					at = i
				}
			}
			if at == 0 {
				break
			}
			out = append(out, line[:at]+" \\")
			line = "    " + line[at+1:]
		}
		out = append(out, line)
	}
	return strings.Join(out, "\n")
}
