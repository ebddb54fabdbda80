package lint

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/lazy"
)

// entry is a finding with the scenarios that trigger it.
type entry struct {
	Finding
	scenarios []int
	template  string    // Helm's path of the template that rendered the object; File may be a helper that it includes
	values    *ValueSet // values that reproduce a probe's finding
	located   bool      // the position comes from a marked render
	ignored   bool
}

var digitRuns = lazy.Regexp(`[0-9]+`)

// mergeKey is shared by findings that may have the same cause. It is empty for static findings.
func (s *entry) mergeKey() string {
	inRender := slices.ContainsFunc(s.scenarios, func(n int) bool { return n != always })
	if !inRender && (s.values == nil || s.Object == "") || !strings.Contains(s.File, "templates/") {
		return ""
	}
	message := digitRuns().ReplaceAllString(s.Message, "#")
	if rule, known := RuleByID(s.Rule); known && rule.Guardrail {
		message = "" // varies with the offending value
	}
	return strings.Join([]string{s.Rule, string(s.Severity), s.File, message}, "\x00")
}

// fieldKey is the finding's kind and path, without object name and list indexes.
func (s *entry) fieldKey() string {
	kind, _, _ := strings.Cut(s.Object, "/")
	return kind + " " + digitRuns().ReplaceAllString(s.Path, "#")
}

// mergeEntries keeps the first finding for each cause. One template bug can appear under different object names, list
// indexes or output lines in different renders.
func mergeEntries(all []entry, common func(scenarios []int) []string) []entry {
	var out []entry
	byKey := map[string][]int{}
	for _, e := range all {
		key := e.mergeKey()
		if key == "" {
			out = append(out, e)
			continue
		}
		i := slices.IndexFunc(byKey[key], func(i int) bool { return sameCause(&out[i], &e, common) })
		if i < 0 {
			byKey[key] = append(byKey[key], len(out))
			out = append(out, e)
			continue
		}
		first := &out[byKey[key][i]]
		first.scenarios = append(first.scenarios, e.scenarios...)
		slices.Sort(first.scenarios)
		first.scenarios = slices.Compact(first.scenarios)
	}
	return out
}

// sameCause reports whether two findings with one mergeKey have the same cause: they share a template position, or they
// never occur together and their triggers overlap.
func sameCause(a, b *entry, common func(scenarios []int) []string) bool {
	if a.Line > 0 && a.Line == b.Line && a.Column == b.Column {
		return true
	}
	if a.Line != b.Line || a.Column != b.Column || a.fieldKey() != b.fieldKey() || slices.ContainsFunc(a.scenarios, func(n int) bool { return slices.Contains(b.scenarios, n) }) {
		return false
	}
	return len(common(a.scenarios)) == 0 || len(common(b.scenarios)) == 0 || len(common(slices.Concat(a.scenarios, b.scenarios))) > 0
}
