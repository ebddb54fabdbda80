package problem

import (
	"slices"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
)

// maxNames is how many objects a sentence names before it counts the rest.
const maxNames = 10

// groupKey is what the problems of one group have in common.
type groupKey struct {
	kind, reason, detail, impact, next string
	severity                           apitype.Severity
	silenced                           bool
}

func keyOf(p apitype.HealthProblem) groupKey {
	return groupKey{
		kind:     p.Kind,
		reason:   p.Reason,
		detail:   p.Detail,
		impact:   p.Impact,
		next:     p.Next.Text,
		severity: p.Severity,
		silenced: !p.SilencedUntil.IsZero(),
	}
}

// Groups merges the problems of one kind and cause, and adds those that an outage causes to its group. The most urgent
// groups come first; otherwise the order is kept.
func Groups(problems []apitype.HealthProblem) []apitype.ProblemGroup {
	roots, effects := splitByCause(problems)
	var groups []apitype.ProblemGroup
	for _, members := range partition(roots) {
		group := apitype.ProblemGroup{HealthProblem: merge(members)}
		for _, p := range members {
			group.IDs = append(group.IDs, p.ID)
			group.IDs = append(group.IDs, effects[p.ID]...)
		}
		groups = append(groups, group)
	}
	slices.SortStableFunc(groups, func(a, b apitype.ProblemGroup) int { return urgency(b.HealthProblem) - urgency(a.HealthProblem) })
	return groups
}

// splitByCause returns the problems that no other in the list explains, and the IDs of the rest by the ID of their cause.
func splitByCause(problems []apitype.HealthProblem) (roots []apitype.HealthProblem, effects map[string][]string) {
	listed := make(map[string]bool, len(problems))
	for _, p := range problems {
		listed[p.ID] = true
	}
	effects = map[string][]string{}
	for _, p := range problems {
		if p.CausedBy != "" && listed[p.CausedBy] {
			effects[p.CausedBy] = append(effects[p.CausedBy], p.ID)
		} else {
			roots = append(roots, p)
		}
	}
	return roots, effects
}

// partition collects the problems that have the same key, in the order of their first occurrence.
func partition(problems []apitype.HealthProblem) (sets [][]apitype.HealthProblem) {
	positions := map[groupKey]int{}
	for _, p := range problems {
		r, _ := parseID(p.ID)
		key := keyOf(p)
		if i, seen := positions[key]; seen && r.plural != "" {
			sets[i] = append(sets[i], p)
			continue
		}
		positions[key] = len(sets)
		sets = append(sets, []apitype.HealthProblem{p})
	}
	return sets
}

// merge describes problems with the same key as one, with the earliest start and the earliest end of a silence.
func merge(members []apitype.HealthProblem) apitype.HealthProblem {
	merged := members[0]
	if len(members) == 1 {
		return merged
	}
	var names, affects []string
	for _, p := range members {
		names = append(names, p.Object.Name)
		affects = append(affects, p.Affects...)
		if p.Since.Before(merged.Since) {
			merged.Since = p.Since
		}
		if p.SilencedUntil.Before(merged.SilencedUntil) {
			merged.SilencedUntil = p.SilencedUntil
		}
	}
	slices.Sort(affects)
	merged.Affects = slices.Compact(affects)
	r, _ := parseID(merged.ID)
	_, plural := r.summaries(merged.Outage)
	merged.Summary = withName(plural, display.JoinFirst(names, maxNames))
	if first := merged.Next; first.Command != members[1].Next.Command {
		merged.Next = step("For each one, "+lowerFirst(first.Text), first.Command, "")
	}
	return merged
}

func urgency(p apitype.HealthProblem) int {
	switch {
	case !p.NeedsAction():
		return 0
	case !p.Outage:
		return 1
	default:
		return 2
	}
}
