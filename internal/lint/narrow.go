package lint

import (
	"context"
	"slices"
)

// maxMinimizeRenders limits the renders spent on minimizing.
const maxNarrowed = 60

// setting is one non-default choice in a scenario.
type piece struct {
	param, pick int // param is -1 for an extra choice
	choice      choice
}

// settings returns a scenario's non-default choices, or nil for a values file.
func (s *space) parts(r row) []piece {
	if r.file != "" {
		return nil
	}
	var out []piece
	for i, pick := range r.picks {
		if pick > 0 {
			out = append(out, piece{i, pick, s.params[i].choices[pick]})
		}
	}
	for _, c := range r.also {
		out = append(out, piece{-1, 0, c})
	}
	return out
}

// scenarioOf builds an auxiliary scenario from settings.
func (s *space) rowOf(parts []piece) row {
	r := row{picks: make([]int, len(s.params)), narrows: true}
	for _, p := range parts {
		if p.param < 0 {
			r.also = append(r.also, p.choice)
		} else {
			r.picks[p.param] = p.pick
		}
	}
	return r
}

// minimize reduces each finding to the fewest settings that trigger it, leaving keep renders unused. Every reduction is
// rendered, so the reported inputs always reproduce the finding.
func (l *linter) narrow(ctx context.Context, platform map[string]any, keep int) error {
	n := &narrowing{linter: l, platform: platform, keep: keep, known: map[string]int{}}
	for i, r := range l.rows {
		if r.rendered {
			n.known[l.space.give(r).key()] = i
		}
	}
	defer func() { l.narrows = "" }()
	for i := 0; i < len(l.f.list); i++ { //nolint:intrange // minimizing can append findings
		one := l.f.list[i]
		least, ok := l.space.least(l.rows, one.rows)
		if !ok || slices.Contains(againstRules, one.Rule) {
			continue
		}
		l.narrows = one.Rule
		if err := n.shrink(ctx, one, l.space.parts(l.rows[least])); err != nil {
			return err
		}
	}
	return nil
}

// smallest returns the triggering scenario with the fewest settings. It returns false if no setting is needed.
func (s *space) least(rows []row, at []int) (int, bool) {
	best := -1
	for _, n := range at {
		switch {
		case n == static || n == elsewhere:
			continue
		case n >= len(rows) || len(s.says(rows[n])) == 0:
			return 0, false
		case best < 0 || len(s.says(rows[n])) < len(s.says(rows[best])):
			best = n
		}
	}
	return best, best >= 0 && !slices.Contains(at, static)
}

type narrowing struct {
	*linter
	platform map[string]any
	keep     int
	known    map[string]int // scenario index by value set key
}

// shrink drops ever smaller chunks of settings while the finding persists (delta debugging).
func (n *narrowing) shrink(ctx context.Context, key *shown, parts []piece) error {
	if len(parts) < 2 {
		return nil
	}
	if common := n.common(key, parts); len(common) < len(parts) && len(common) > 0 {
		shows, err := n.shows(ctx, key, common)
		if err != nil {
			return err
		}
		if shows {
			parts = common
		}
	}
	for size := (len(parts) + 1) / 2; size > 0 && len(parts) > 1; {
		shrunk := false
		for at := 0; at < len(parts) && len(parts) > 1; {
			rest := slices.Concat(parts[:at], parts[min(at+size, len(parts)):])
			if len(rest) == 0 {
				break
			}
			shows, err := n.shows(ctx, key, rest)
			if err != nil {
				return err
			}
			if shows {
				parts, shrunk = rest, true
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
func (n *narrowing) common(key *shown, parts []piece) []piece {
	return slices.DeleteFunc(slices.Clone(parts), func(p piece) bool {
		return slices.ContainsFunc(key.rows, func(row int) bool {
			return row >= 0 && row < len(n.rows) && !slices.Contains(n.space.says(n.rows[row]), p.choice.label)
		})
	})
}

// reproduces reports whether the settings trigger the finding. It returns false once the budget is spent.
func (n *narrowing) shows(ctx context.Context, key *shown, parts []piece) (bool, error) {
	r := n.space.rowOf(parts)
	values := n.space.give(r).key()
	if n.narrows == "secret-derived" { // not every scenario was rendered with different secrets
		values += n.narrows
	}
	at, known := n.known[values]
	if known {
		return slices.Contains(key.rows, at), nil
	}
	if n.narrowed >= maxNarrowed || n.spare() <= n.keep || n.over >= maxOverruns {
		return false, nil
	}
	at = n.addScenario(r)
	if _, err := n.look(ctx, at, n.platform); err != nil {
		return false, err
	}
	n.known[values] = at
	return slices.Contains(key.rows, at), nil
}
