package ui

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// word is a run of text without unquoted spaces.
type word struct {
	text string // as printed, with its styles and the spaces that follow it
	bare string // without styles, spaces, and the punctuation of the sentence around it
	// opens reports whether the word begins with a parenthesis or a backquote.
	opens bool
	// closing is the punctuation that follows the word.
	closing string
}

// splitWords splits text at the spaces outside quotes. The texts of the words add up to text.
func splitWords(text string) []word {
	var words []word
	for text != "" {
		rest := strings.TrimLeft(text[wordLength(text):], " ")
		if afterStyle, padded := strings.CutPrefix(rest, ansi.ResetStyle); padded { // the spaces were inside the style
			rest = strings.TrimLeft(afterStyle, " ")
		}
		words = append(words, newWord(text[:len(text)-len(rest)]))
		text = rest
	}
	return words
}

func newWord(text string) word {
	plain := strings.TrimRight(ansi.Strip(text), " ")
	inner := strings.TrimLeft(plain, "(`")
	bare := strings.TrimRight(inner, ")`;,.:?")
	if inner == "." || inner == ".." { // a directory
		bare = inner
	}
	return word{text: text, bare: bare, opens: inner != plain, closing: inner[len(bare):]}
}

func (w word) isFlag() bool { return strings.HasPrefix(w.bare, "-") }

// wordLength returns the number of bytes before the first unquoted space.
func wordLength(text string) int {
	afterLetter := false // a quote after a letter is an apostrophe
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		switch {
		case r == ' ':
			return i
		case r == ansi.ESC: // a style, which ends with m
			i += max(strings.IndexByte(text[i:], 'm'), 0) + 1
			continue
		case strings.HasPrefix(text[i:], `\'`), strings.HasPrefix(text[i:], `\"`):
			size = 2
		case (r == '\'' || r == '"') && !afterLetter:
			size = quotedLength(text[i:])
		}
		afterLetter = unicode.IsLetter(r) || unicode.IsDigit(r)
		i += size
	}
	return len(text)
}

// quotedLength returns the length of the quoted string at the start of text, or 1 if its quote is never closed.
func quotedLength(text string) int {
	quote := text[0]
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == quote:
			return i + 1
		case text[i] == '\\' && quote == '"':
			i++
		}
	}
	return 1
}

func joinWords(words []word) string {
	var text strings.Builder
	for _, w := range words {
		text.WriteString(w.text)
	}
	return text.String()
}

func bareWords(words []word) []string {
	bare := make([]string, len(words))
	for i, w := range words {
		bare[i] = w.bare
	}
	return bare
}
