package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"zaentrum.io/zae/internal/base/display"
)

// EscapeControls escapes as \uXXXX the control characters that JSON allows unescaped.
func EscapeControls(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r != '\n' && display.IsControl(r) {
			fmt.Fprintf(&b, `\u%04x`, r)
			continue
		}
		b.WriteRune(r)
	}
	return b.String()
}

// ShortDigest abbreviates a digest for display.
func ShortDigest(digest string) string {
	kind, hex, ok := strings.Cut(digest, ":")
	if !ok || len(hex) < 12 {
		return digest
	}
	return kind + ":" + hex[:8] + "…" + hex[len(hex)-4:]
}

// NonEmpty returns the strings that are not empty.
func NonEmpty(texts ...string) []string {
	return slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return s == "" })
}

// OrDash returns s, or "-" if it is empty.
func OrDash(s string) string { return cmp.Or(s, "-") }

// CommandLine formats a command with shell-quoted arguments.
func CommandLine(name string, args ...string) string {
	words := []string{name}
	for _, a := range args {
		words = append(words, ShellQuote(a))
	}
	return strings.Join(words, " ")
}

// ShellQuote quotes word for a POSIX shell if needed.
func ShellQuote(word string) string {
	if word != "" && !strings.ContainsFunc(word, func(r rune) bool {
		return !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-+=./:,@", r)
	}) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// Wrap breaks text into lines of at most width cells, at spaces if possible. A width of 0 disables wrapping.
func Wrap(text string, width int) []string {
	if width <= 0 || Width(text) <= width {
		return []string{text}
	}

	var out []string
	line, used := "", 0
	end := func() {
		if line = strings.TrimRight(line, " "); line != "" {
			out = append(out, line)
		}
		line, used = "", 0
	}

	for word := range strings.SplitAfterSeq(text, " ") {
		if used+Width(strings.TrimRight(word, " ")) > width {
			end()
		}

		for Width(strings.TrimRight(word, " ")) > width { // an overlong word, such as an image reference
			part := ansi.Truncate(word, width, "")
			if part == "" { // a single character is wider than the line
				break
			}
			if at := strings.LastIndexByte(part, '/'); at > len(part)/3 {
				part = part[:at+1]
			}
			out = append(out, part)
			word = word[len(part):]
		}

		line += word
		used += Width(word)
	}

	end()
	return out
}
