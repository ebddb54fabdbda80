package lint

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/lint/explore"
)

// minimize reduces each finding to the fewest settings that trigger it, and stops when only keep renders remain in the
// budget. Every reduction is rendered, so the reported inputs always reproduce the finding.
func (l *linter) minimize(ctx context.Context, keep int) error {
	n := &minimizer{linter: l, keep: keep, known: map[string]int{}}
	for i, r := range l.scenarios {
		if r.Rendered {
			n.known[l.space.Values(r).Key()] = i
		}
	}
	defer func() { l.minimizing = "" }()
	for i := 0; i < len(l.findings.list); i++ { //nolint:intrange // minimizing can append findings
		e := l.findings.list[i]
		smallest, ok := l.space.Smallest(l.scenarios, e.scenarios)
		if !ok || slices.Contains(compare.Held, e.Rule) {
			continue
		}
		l.minimizing = e.Rule
		if err := n.shrink(ctx, e, l.space.Settings(l.scenarios[smallest])); err != nil {
			return err
		}
	}
	return nil
}

type minimizer struct {
	*linter
	keep  int
	known map[string]int // scenario index by value set key
}

// shrink drops ever smaller chunks of settings while the finding persists (delta debugging).
func (n *minimizer) shrink(ctx context.Context, e *entry, settings []explore.Setting) error {
	if len(settings) < 2 {
		return nil
	}

	for _, guess := range [][]explore.Setting{n.suspect(e, settings), n.common(e, settings)} {
		if len(guess) == 0 || len(guess) >= len(settings) {
			continue
		}
		reproduced, err := n.reproduces(ctx, e, guess)
		if err != nil {
			return err
		}
		if reproduced {
			settings = guess
		}
	}

	for size := (len(settings) + 1) / 2; size > 0 && len(settings) > 1; {
		shrunk := false
		for at := 0; at < len(settings) && len(settings) > 1; {
			rest := slices.Concat(settings[:at], settings[min(at+size, len(settings)):])
			if len(rest) == 0 {
				break
			}

			reproduced, err := n.reproduces(ctx, e, rest)
			if err != nil {
				return err
			}
			if reproduced {
				settings, shrunk = rest, true
				continue
			}

			at += size
		}

		if size == 1 && !shrunk {
			break
		}
		if size > 1 {
			size = (size + 1) / 2
		}
	}

	return nil
}

// suspect guesses the cause in a large scenario: the setting that the template mentions last before the finding's line,
// or the first one mentioned if that line is not known yet. A correct guess saves a bisection.
func (n *minimizer) suspect(e *entry, settings []explore.Setting) (guess []explore.Setting) {
	if len(settings) <= 4 {
		return nil
	}
	for i, line := range strings.Split(n.Text[e.template], "\n") {
		mentioned := slices.DeleteFunc(slices.Clone(settings), func(s explore.Setting) bool {
			return !strings.Contains(line, ".Values."+strings.Join(s.Choice.Set[0].Path, "."))
		})
		if len(mentioned) > 0 && (guess == nil || i < e.Line) {
			guess = mentioned
		}
	}
	return guess
}

// common returns the settings shared by all scenarios that trigger the finding.
func (n *minimizer) common(e *entry, settings []explore.Setting) []explore.Setting {
	return slices.DeleteFunc(slices.Clone(settings), func(p explore.Setting) bool {
		return slices.ContainsFunc(e.scenarios, func(row int) bool {
			return row >= 0 && row < len(n.scenarios) && !slices.Contains(n.space.Labels(n.scenarios[row]), p.Choice.Label)
		})
	})
}

// reproduces reports whether the settings trigger the finding. It returns false once the budget is spent.
func (n *minimizer) reproduces(ctx context.Context, e *entry, settings []explore.Setting) (bool, error) {
	r := n.space.ScenarioOf(settings)
	values := n.space.Values(r).Key()
	if n.minimizing == "secret-derived" { // not every scenario was rendered with different secrets
		values += n.minimizing
	}
	at, known := n.known[values]
	if known {
		return slices.Contains(e.scenarios, at), nil
	}
	if !n.budget.allows(n.keep + 1) {
		return false, nil
	}
	at = n.addScenario(r)
	if _, err := n.checkScenario(ctx, at); err != nil {
		return false, err
	}
	n.known[values] = at
	return slices.Contains(e.scenarios, at), nil
}
