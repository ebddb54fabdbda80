package redact

import (
	"strings"
	"unicode"
)

// charClasses are the character classes. Hex digits have separate classes so that a hex string stays valid.
var charClasses = []string{"abcdef", "ghijklmnopqrstuvwxyz", "ABCDEF", "GHIJKLMNOPQRSTUVWXYZ", "123456789"}

// Substitute returns the next character in r's class, or r if it is not a letter or digit. It turns a secret into a decoy
// of the same format.
func Substitute(r rune) rune {
	if r == '0' {
		return '1'
	}
	for _, class := range charClasses {
		if at := strings.IndexRune(class, r); at >= 0 {
			return rune(class[(at+1)%len(class)])
		}
	}
	switch {
	case r <= unicode.MaxASCII || !unicode.IsLetter(r):
		return r
	case r == 'ж':
		return 'я'
	}
	return 'ж'
}
