package lint

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// zeroChoices returns a choice for each input that has a value and may be "" or 0.
func (l *linter) blanks(g given) []choice {
	var out []choice
	for _, in := range l.space.schema.Inputs() {
		if in.Unaddressable || in.Secret || in.Generate != "" || in.Enum != nil || len(out) >= maxSlots {
			continue
		}
		var blank any
		switch in.Type {
		case inputs.TypeString:
			blank = ""
		case inputs.TypeInteger, inputs.TypeNumber:
			blank = int64(0)
		default:
			continue
		}
		path := strings.Split(in.Path, ".")
		now, there := l.space.effective(g, path)
		if there && !sameValue(now, blank) && l.space.made.accepts(in, blank) {
			out = append(out, choice{in.Path + "=" + label(blank), []assign{{path, blank}}})
		}
	}
	return out
}

// probeZeroValues finds violations in template branches that "" or 0 enables. It sets all inputs at once and bisects if
// rendering fails.
func (l *linter) probeBlanks(ctx context.Context, r row, platform map[string]any) error {
	all := slices.DeleteFunc(l.blanks(l.space.give(r)), func(c choice) bool { return l.probed["blank\x00"+c.label] })
	if len(all) == 0 || l.space.tired {
		return nil
	}
	left := maxSuspicions
	var together func(some []choice) error
	together = func(some []choice) error {
		if len(some) == 0 || l.spare() < 1 || left == 0 || l.over >= maxOverruns {
			return nil
		}
		left--
		with := row{picks: l.space.without(r.picks, some), file: r.file, tree: r.tree, also: append(slices.Clone(r.also), some...), narrows: true, rendered: true}
		result, problems, err := l.try(ctx, l.space.give(with), platform, false)
		if err != nil {
			return err
		}
		if len(problems) > 0 {
			if len(some) > 1 {
				if err := together(some[:len(some)/2]); err != nil {
					return err
				}
				return together(some[len(some)/2:])
			}
			return nil
		}
		for _, c := range some {
			l.probed["blank\x00"+c.label] = true
		}
		number := -1
		for _, f := range guard.Check(l.facts(result.Objects, false, platform)) {
			if f.Level != guard.Refuse || fieldRules[f.Rule] || l.isTold(f) {
				continue
			}
			if number < 0 {
				number = l.addScenario(with)
			}
			l.guardrail(f, number)
		}
		return nil
	}
	return together(all)
}

// effective returns a plain value, falling back to the chart's default.
func (s *space) effective(g given, path []string) (any, bool) {
	if v, ok := values.Get(g.spec, path); ok {
		return v, true
	}
	return values.Get(s.defaults, path)
}

// without resets the picks that set the same input as one of the choices.
func (s *space) without(picks []int, others []choice) []int {
	out := slices.Clone(picks)
	for i, pick := range picks {
		given := s.params[i].choices[pick].set
		if pick > 0 && len(given) == 1 && slices.ContainsFunc(others, func(c choice) bool { return slices.Equal(c.set[0].path, given[0].path) }) {
			out[i] = 0
		}
	}
	return out
}

// fieldRules are violated by "" or 0 in the field itself, which probeLimits covers.
var fieldRules = map[string]bool{"valid-object": true, "valid-name": true, "wrong-type": true, "unique-list-entry": true}

// isReported reports whether any scenario already triggered the violation.
func (l *linter) isTold(g guard.Finding) bool {
	return slices.ContainsFunc(l.f.list, func(f *shown) bool {
		return f.Rule == g.Rule && f.Path == clean(g.Path) && (f.File == g.Source || g.Source == "") && strings.HasPrefix(f.Object, g.Kind)
	})
}
