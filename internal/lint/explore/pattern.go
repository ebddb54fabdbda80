package explore

import (
	"regexp/syntax"
	"strings"
)

// matching builds a string that matches a simple pattern. Different variants give different strings where possible.
func matching(pattern string, variant int) (string, bool) {
	re, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return "", false
	}
	m := &matcher{variant: variant}
	ok := m.match(re.Simplify())
	return m.text.String(), ok
}

const maxMatch = 4096

type matcher struct {
	text    strings.Builder
	variant int
}

func (m *matcher) match(re *syntax.Regexp) bool {
	if m.text.Len() > maxMatch {
		return false
	}

	switch re.Op {
	case syntax.OpLiteral:
		m.text.WriteString(string(re.Rune))
	case syntax.OpCharClass:
		m.text.WriteRune(m.pick(re.Rune))
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		m.text.WriteByte('x')
	case syntax.OpCapture, syntax.OpConcat:
		for _, sub := range re.Sub {
			if !m.match(sub) {
				return false
			}
		}
	case syntax.OpPlus:
		return m.match(re.Sub[0])
	case syntax.OpRepeat:
		for range re.Min {
			if !m.match(re.Sub[0]) {
				return false
			}
		}
	case syntax.OpAlternate:
		return m.match(re.Sub[m.variant%len(re.Sub)])
	case syntax.OpNoMatch:
		return false
	}

	return true
}

// preferredRunes lists the characters to pick from, per variant.
var preferredRunes = []string{"a0A1-_.", "b2B3-_.", "c4C5-_."}

// pick chooses a character from a class, preferring letters and digits.
func (m *matcher) pick(ranges []rune) rune {
	for _, r := range preferredRunes[m.variant%len(preferredRunes)] {
		for i := 0; i+1 < len(ranges); i += 2 {
			if ranges[i] <= r && r <= ranges[i+1] {
				return r
			}
		}
	}
	if len(ranges) > 0 {
		return ranges[0]
	}
	return 'x'
}
