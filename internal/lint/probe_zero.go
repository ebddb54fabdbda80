package lint

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/values/inputs"
)

// zeroChoices returns a choice for each input that has a nonzero value and that the schema allows to be "" or 0.
func (l *linter) zeroChoices(g explore.ValueSet) []explore.Choice {
	var out []explore.Choice
	for _, in := range l.space.Inputs {
		if in.Secret || in.Generate != "" || in.Enum != nil || len(out) >= maxSlots {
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
		current, found := l.space.Effective(g, path)
		if found && !explore.Equal(current, blank) && l.space.Sampler.Accepts(in, blank) {
			out = append(out, explore.Choice{Label: in.Path + "=" + explore.Label(blank), Set: []explore.Assignment{{Path: path, Value: blank}}})
		}
	}
	return out
}

// probeZeroValues finds violations in template branches that "" or 0 enables. It sets all inputs at once and bisects if
// rendering fails.
func (l *linter) probeZeroValues(ctx context.Context, r explore.Scenario) error {
	all := slices.DeleteFunc(l.zeroChoices(l.space.Values(r)), func(c explore.Choice) bool { return l.probed["blank\x00"+c.Label] })
	if len(all) == 0 || l.space.Exhausted {
		return nil
	}

	left := maxRetries
	var tryBatch func(subset []explore.Choice) error
	tryBatch = func(subset []explore.Choice) error {
		if len(subset) == 0 || !l.budget.allows(1) || left == 0 {
			return nil
		}

		left--
		with := r
		with.Picks, with.Extra = l.space.Without(r.Picks, subset), slices.Concat(r.Extra, subset)
		with.Auxiliary, with.Rendered = true, true

		result, problems, err := l.renderProbe(ctx, l.space.Values(with), false)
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
			l.probed["blank\x00"+c.Label] = true
		}

		index := -1
		for _, f := range l.opts.AllowRules.Apply(guard.Check(l.facts(result.Objects, false, l.platform))) {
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

// fieldRules are the guardrails that "" or 0 violates directly, as a field's value. They are left to probeLimits.
var fieldRules = map[string]bool{"valid-object": true, "valid-name": true, "wrong-type": true, "unique-list-entry": true}

// isReported reports whether any scenario already triggered the violation.
func (l *linter) isReported(g guard.Finding) bool {
	return slices.ContainsFunc(l.findings.list, func(f *entry) bool {
		return f.Rule == g.Rule && f.Path == report.Sanitize(g.Path) && (f.File == g.Source || g.Source == "") && strings.HasPrefix(f.Object, g.Kind)
	})
}
