package explore

import "slices"

// Special scenario indexes, for findings that do not come from a listed scenario.
const (
	Always        = -1 // the finding does not depend on values
	OnAltPlatform = -2 // the baseline, rendered for AltPlatform
)

const altPlatformLabel = "non-default platform settings: other names, pull secrets, broker TLS, issuer host alias"

// Labels describes how a scenario differs from the baseline.
func (s *Space) Labels(r Scenario) []string {
	var out []string
	if r.File != "" {
		out = append(out, r.File)
	}
	for _, setting := range s.settings(r) {
		out = append(out, setting.Choice.Label)
	}
	return out
}

// Smallest returns the triggering scenario with the fewest settings. It returns false if no setting is needed.
func (s *Space) Smallest(scenarios []Scenario, at []int) (int, bool) {
	best := -1
	for _, n := range at {
		switch {
		case n == Always || n == OnAltPlatform:
			continue
		case n >= len(scenarios) || len(s.Labels(scenarios[n])) == 0:
			return 0, false
		case best < 0 || len(s.Labels(scenarios[n])) < len(s.Labels(scenarios[best])):
			best = n
		}
	}
	return best, best >= 0 && !slices.Contains(at, Always)
}

// Trigger returns the labels of the smallest scenario that triggers a finding, and whether another scenario triggers it
// without those settings. The at argument holds the indexes of the triggering scenarios.
func (s *Space) Trigger(scenarios []Scenario, at []int) (with []string, others bool) {
	if s == nil {
		return nil, false
	}
	if !slices.ContainsFunc(at, func(n int) bool { return n != OnAltPlatform }) {
		return []string{altPlatformLabel}, false
	}
	smallest, ok := s.Smallest(scenarios, at)
	if !ok {
		return nil, false
	}
	with = s.Labels(scenarios[smallest])
	return with, slices.ContainsFunc(at, func(n int) bool { return n >= 0 && !containsAll(s.Labels(scenarios[n]), with) })
}

// Common returns the labels shared by all scenarios with the given indexes.
func (s *Space) Common(scenarios []Scenario, at []int) []string {
	if s == nil {
		return nil
	}
	var common []string
	for i, n := range slices.DeleteFunc(slices.Clone(at), func(n int) bool { return n == OnAltPlatform }) {
		if n < 0 || n >= len(scenarios) {
			return nil
		}
		labels := s.Labels(scenarios[n])
		if i == 0 {
			common = labels
			continue
		}
		common = slices.DeleteFunc(slices.Clone(common), func(one string) bool { return !slices.Contains(labels, one) })
	}
	return common
}

func containsAll(all, subset []string) bool {
	return !slices.ContainsFunc(subset, func(one string) bool { return !slices.Contains(all, one) })
}
