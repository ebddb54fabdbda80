package lint

import (
	"context"
	"slices"
)

// maxMinimizeRenders limits the renders spent on minimizing.
const maxMinimizeRenders = 60

// setting is one non-default choice in a scenario.
type setting struct {
	param, pick int // param is -1 for an extra choice
	choice      choice
}

// settings returns a scenario's non-default choices, or nil for a values file.
func (s *Space) settings(r Scenario) []setting {
	if r.file != "" {
		return nil
	}
	var out []setting
	for i, pick := range r.picks {
		if pick > 0 {
			out = append(out, setting{i, pick, s.params[i].choices[pick]})
		}
	}
	for _, c := range r.extra {
		out = append(out, setting{-1, 0, c})
	}
	return out
}

// scenarioOf builds an auxiliary scenario from settings.
func (s *Space) scenarioOf(settings []setting) Scenario {
	r := Scenario{picks: make([]int, len(s.params)), auxiliary: true}
	for _, p := range settings {
		if p.param < 0 {
			r.extra = append(r.extra, p.choice)
		} else {
			r.picks[p.param] = p.pick
		}
	}
	return r
}

// minimize reduces each finding to the fewest settings that trigger it, leaving keep renders unused. Every reduction is
// rendered, so the reported inputs always reproduce the finding.
func (l *linter) minimize(ctx context.Context, platform map[string]any, keep int) error {
	n := &minimizer{linter: l, platform: platform, keep: keep, known: map[string]int{}}
	for i, r := range l.scenarios {
		if r.rendered {
			n.known[l.space.values(r).key()] = i
		}
	}
	defer func() { l.minimizing = "" }()
	for i := 0; i < len(l.findings.list); i++ { //nolint:intrange // minimizing can append findings
		e := l.findings.list[i]
		smallest, ok := l.space.smallest(l.scenarios, e.scenarios)
		if !ok || slices.Contains(upgradeRules, e.Rule) {
			continue
		}
		l.minimizing = e.Rule
		if err := n.shrink(ctx, e, l.space.settings(l.scenarios[smallest])); err != nil {
			return err
		}
	}
	return nil
}

// smallest returns the triggering scenario with the fewest settings. It returns false if no setting is needed.
func (s *Space) smallest(scenarios []Scenario, at []int) (int, bool) {
	best := -1
	for _, n := range at {
		switch {
		case n == always || n == onAltPlatform:
			continue
		case n >= len(scenarios) || len(s.labels(scenarios[n])) == 0:
			return 0, false
		case best < 0 || len(s.labels(scenarios[n])) < len(s.labels(scenarios[best])):
			best = n
		}
	}
	return best, best >= 0 && !slices.Contains(at, always)
}

type minimizer struct {
	*linter
	platform map[string]any
	keep     int
	known    map[string]int // scenario index by value set key
}

// shrink drops ever smaller chunks of settings while the finding persists (delta debugging).
func (n *minimizer) shrink(ctx context.Context, e *entry, settings []setting) error {
	if len(settings) < 2 {
		return nil
	}
	if common := n.common(e, settings); len(common) < len(settings) && len(common) > 0 {
		reproduced, err := n.reproduces(ctx, e, common)
		if err != nil {
			return err
		}
		if reproduced {
			settings = common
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

// common returns the settings shared by all scenarios that trigger the finding.
func (n *minimizer) common(e *entry, settings []setting) []setting {
	return slices.DeleteFunc(slices.Clone(settings), func(p setting) bool {
		return slices.ContainsFunc(e.scenarios, func(row int) bool {
			return row >= 0 && row < len(n.scenarios) && !slices.Contains(n.space.labels(n.scenarios[row]), p.choice.label)
		})
	})
}

// reproduces reports whether the settings trigger the finding. It returns false once the budget is spent.
func (n *minimizer) reproduces(ctx context.Context, e *entry, settings []setting) (bool, error) {
	r := n.space.scenarioOf(settings)
	values := n.space.values(r).key()
	if n.minimizing == "secret-derived" { // not every scenario was rendered with different secrets
		values += n.minimizing
	}
	at, known := n.known[values]
	if known {
		return slices.Contains(e.scenarios, at), nil
	}
	if n.auxiliary >= maxMinimizeRenders || n.remaining() <= n.keep || n.overruns >= maxOverruns {
		return false, nil
	}
	at = n.addScenario(r)
	if _, err := n.checkScenario(ctx, at, n.platform); err != nil {
		return false, err
	}
	n.known[values] = at
	return slices.Contains(e.scenarios, at), nil
}
