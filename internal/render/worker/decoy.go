package worker

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/redact"
)

// structuralPatterns match the structural parts of a secret, which a decoy keeps: URL schemes and PEM markers.
var structuralPatterns = []func() *regexp.Regexp{
	lazy.Regexp(`^[A-Za-z][A-Za-z0-9+.-]*://`),
	lazy.Regexp(`-----(BEGIN|END) [A-Z0-9 ]+-----`),
}

// fieldNames matches JSON keys, escapes and literals.
var fieldNames = lazy.Regexp(`"(?:[^"\\]|\\.)*"\s*:|\\u[0-9a-fA-F]{4}|\\.|\b(?:true|false|null)\b`)

// lineNames matches the keys of line-based configuration files.
var lineNames = lazy.Regexp(`(?m)^[ \t-]*[A-Za-z_][A-Za-z0-9_.-]*[ \t]*(?::(?:[ \t]|$)|=)`)

// decoy is a stand-in for a secret in the same format. Each non-structural letter or digit can be replaced with
// another of its class.
type decoy struct {
	secret     []rune
	structural []bool // structural positions
	replaced   []bool // replaced positions
}

func newDecoy(secret string) *decoy {
	d := &decoy{secret: []rune(secret)}
	d.structural = make([]bool, len(d.secret))
	d.replaced = make([]bool, len(d.secret))
	patterns := structuralPatterns
	trimmed := strings.TrimSpace(secret)
	opensCollection := strings.HasPrefix(trimmed, "{") || strings.HasPrefix(trimmed, "[")
	switch {
	case opensCollection && json.Valid([]byte(secret)):
		patterns = append(slices.Clip(patterns), fieldNames)
	case strings.Contains(trimmed, "\n"):
		patterns = append(slices.Clip(patterns), lineNames)
	}
	index := make(map[int]int, len(d.secret)) // byte offset to rune index
	n := 0
	for at := range secret {
		index[at] = n
		n++
	}
	index[len(secret)] = n
	for _, p := range patterns {
		for _, found := range p().FindAllStringIndex(secret, -1) {
			for i := index[found[0]]; i < index[found[1]]; i++ {
				d.structural[i] = true
			}
		}
	}
	return d
}

// changeable returns the positions that can be replaced.
func (d *decoy) changeable() []int {
	var out []int
	for i, r := range d.secret {
		if !d.structural[i] && redact.Substitute(r) != r {
			out = append(out, i)
		}
	}
	return out
}

func (d *decoy) change(positions []int, to bool) {
	for _, i := range positions {
		d.replaced[i] = to
	}
}

// text returns the secret with the current replacements.
func (d *decoy) text() string {
	out := slices.Clone(d.secret)
	for i, r := range d.secret {
		if d.replaced[i] {
			out[i] = redact.Substitute(r)
		}
	}
	return string(out)
}

// minKept is the shortest secret fragment to search for; shorter ones match by accident.
const minKept = 4

// kept returns the fragments that are neither replaced nor structural.
func (d *decoy) kept() []string {
	var out []string
	from := 0
	for i := range len(d.secret) + 1 {
		if i < len(d.secret) && !d.structural[i] && !d.replaced[i] {
			continue
		}
		if i-from >= minKept {
			out = append(out, string(d.secret[from:i]))
		}
		from = i + 1
	}
	return out
}

// isPlaceholder reports whether the secret has nothing to replace and no fragment to search for, like "-" or "postgres://…".
func (d *decoy) isPlaceholder() bool {
	return len(d.changeable()) == 0 && len(d.kept()) == 0
}
