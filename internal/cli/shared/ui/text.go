package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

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
