package lint

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/lazy"
)

// entry is a finding with the scenarios that trigger it.
type shown struct {
	Finding
	rows     []int
	template string // Helm's path of the template that rendered the object; File may be a helper that it includes
	values   *given // values that reproduce a probe's finding
	located  bool   // the position comes from a marked render
	ignored  bool
}

var numbers = lazy.Regexp(`[0-9]+`)

// mergeKey is shared by findings that may have the same cause. It is empty for static findings.
func (s *shown) spot() string {
	inRender := slices.ContainsFunc(s.rows, func(n int) bool { return n != static })
	if !inRender && (s.values == nil || s.Object == "") || !strings.Contains(s.File, "templates/") {
		return ""
	}
	message := numbers().ReplaceAllString(s.Message, "#")
	if rule, known := RuleByID(s.Rule); known && rule.Guardrail {
		message = "" // varies with the offending value
	}
	return strings.Join([]string{s.Rule, string(s.Severity), s.File, message}, "\x00")
}

// fieldKey is the finding's kind and path, without object name and list indexes.
func (s *shown) fieldOf() string {
	kind, _, _ := strings.Cut(s.Object, "/")
	return kind + " " + numbers().ReplaceAllString(s.Path, "#")
}

// mergeEntries keeps the first finding for each cause. One template bug can appear under different object names, list
// indexes or output lines in different renders.
func merged(all []shown, common func(rows []int) []string) []shown {
	var out []shown
	spots := map[string][]int{}
	for _, one := range all {
		spot := one.spot()
		if spot == "" {
			out = append(out, one)
			continue
		}
		i := slices.IndexFunc(spots[spot], func(i int) bool { return sameFault(&out[i], &one, common) })
		if i < 0 {
			spots[spot] = append(spots[spot], len(out))
			out = append(out, one)
			continue
		}
		first := &out[spots[spot][i]]
		first.rows = append(first.rows, one.rows...)
		slices.Sort(first.rows)
		first.rows = slices.Compact(first.rows)
	}
	return out
}

// sameCause reports whether two findings with one mergeKey have the same cause: they share a template position, or they
// never occur together and their triggers overlap.
func sameFault(a, b *shown, common func(rows []int) []string) bool {
	if a.Line > 0 && a.Line == b.Line && a.Column == b.Column {
		return true
	}
	if a.Line != b.Line || a.Column != b.Column || a.fieldOf() != b.fieldOf() || slices.ContainsFunc(a.rows, func(n int) bool { return slices.Contains(b.rows, n) }) {
		return false
	}
	return len(common(a.rows)) == 0 || len(common(b.rows)) == 0 || len(common(slices.Concat(a.rows, b.rows))) > 0
}
