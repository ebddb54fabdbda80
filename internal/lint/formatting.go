package lint

import (
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/values/inputs"
)

var (
	// verbError matches printf's output for a mismatched verb.
	verbError = lazy.Regexp(`%!(?:[a-zA-Z]\(|\(EXTRA |\(NOVERB\)|\(BADINDEX\))`)
	// goMap matches a map of samples in Go syntax.
	goMap = lazy.Regexp(`map\[[^\]]*(?:zae[0-9]|(?i:zs[0-9a-f]{8}))`)
)

// checkFormatting reports values that were rendered in Go's default format.
func (l *linter) checkFormatting(set manifest.Set, numbers []trial, index int) {
	for _, o := range set {
		for _, leaf := range leaves(o) {
			what := ""
			switch {
			case leaf.key:
			case verbError().MatchString(leaf.text) && !l.chartContains(leaf.text):
				what = "a printf verb does not match its argument"
			case goMap().MatchString(leaf.text):
				what = "a map is rendered in Go syntax"
			default:
				i := slices.IndexFunc(numbers, func(t trial) bool { return hasExponent(leaf, t.value) })
				if i >= 0 {
					what = numbers[i].path + " is rendered in scientific notation"
				}
			}
			if what != "" {
				l.addField("value-misprinted", o, leaf.path, what, index)
			}
		}
	}
}

// hasExponent reports whether the field contains the integer v in scientific notation.
func hasExponent(f leaf, v any) bool {
	n, ok := v.(int64)
	if !ok || (n < exponentThreshold && n > -exponentThreshold) {
		return false
	}
	text := strconv.FormatFloat(float64(n), 'g', -1, 64)
	return strings.Contains(text, "e+") && strings.Contains(f.text, text)
}

// largeIntegers returns the inputs that would print with an exponent as floats.
func (l *linter) largeIntegers(vals explore.ValueSet) []trial {
	var out []trial
	for _, in := range l.space.Schema.Inputs() {
		if in.Unaddressable || (in.Type != inputs.TypeInteger && in.Type != inputs.TypeNumber) {
			continue
		}
		v, found := l.space.Effective(vals, strings.Split(in.Path, "."))
		if n, ok := v.(int64); ok && found && (n >= exponentThreshold || n <= -exponentThreshold) {
			out = append(out, trial{path: in.Path, value: n})
		}
	}
	return out
}
