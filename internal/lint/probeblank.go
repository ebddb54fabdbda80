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
func (l *linter) zeroChoices(g ValueSet) []choice {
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
		current, found := l.space.effective(g, path)
		if found && !equal(current, blank) && l.space.sampler.accepts(in, blank) {
			out = append(out, choice{in.Path + "=" + Label(blank), []assignment{{path, blank}}})
		}
	}
	return out
}

// probeZeroValues finds violations in template branches that "" or 0 enables. It sets all inputs at once and bisects if
// rendering fails.
func (l *linter) probeZeroValues(ctx context.Context, r Scenario, platform map[string]any) error {
	all := slices.DeleteFunc(l.zeroChoices(l.space.values(r)), func(c choice) bool { return l.probed["blank\x00"+c.label] })
	if len(all) == 0 || l.space.exhausted {
		return nil
	}
	left := maxRetries
	var tryBatch func(subset []choice) error
	tryBatch = func(subset []choice) error {
		if len(subset) == 0 || l.remaining() < 1 || left == 0 || l.overruns >= maxOverruns {
			return nil
		}
		left--
		with := Scenario{picks: l.space.without(r.picks, subset), file: r.file, tree: r.tree, extra: append(slices.Clone(r.extra), subset...), auxiliary: true, rendered: true}
		result, problems, err := l.renderProbe(ctx, l.space.values(with), platform, false)
		if err != nil {
			return err
		}
		if len(problems) > 0 {
			if len(subset) > 1 {
				if err := tryBatch(subset[:len(subset)/2]); err != nil {
					return err
				}
				return tryBatch(subset[len(subset)/2:])
			}
			return nil
		}
		for _, c := range subset {
			l.probed["blank\x00"+c.label] = true
		}
		index := -1
		for _, f := range guard.Check(l.facts(result.Objects, false, platform)) {
			if f.Level != guard.Refuse || fieldRules[f.Rule] || l.isReported(f) {
				continue
			}
			if index < 0 {
				index = l.addScenario(with)
			}
			l.addGuardrail(f, index)
		}
		return nil
	}
	return tryBatch(all)
}

// effective returns a plain value, falling back to the chart's default.
func (s *Space) effective(g ValueSet, path []string) (any, bool) {
	if v, ok := values.Get(g.spec, path); ok {
		return v, true
	}
	return values.Get(s.defaults, path)
}

// without resets the picks that set the same input as one of the choices.
func (s *Space) without(picks []int, others []choice) []int {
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
func (l *linter) isReported(g guard.Finding) bool {
	return slices.ContainsFunc(l.findings.list, func(f *entry) bool {
		return f.Rule == g.Rule && f.Path == sanitize(g.Path) && (f.File == g.Source || g.Source == "") && strings.HasPrefix(f.Object, g.Kind)
	})
}
