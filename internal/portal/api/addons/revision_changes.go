package addons

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
)

// latestChanges describes the newest revision of a history. leftOut stands for a change of values that are left out.
func latestChanges(name string, history []v1alpha1.Installation, leftOut string) (changes []string) {
	revision := &history[0]
	if revision.RollbackTo != 0 {
		changes = append(changes, fmt.Sprintf("rolled back to revision %d", revision.RollbackTo))
	}
	if revision.RestoredBackup != "" {
		changes = append(changes, "restored backup "+revision.RestoredBackup)
	}

	if len(history) == 1 {
		if revision.Revision > 1 {
			changes = append(changes, fmt.Sprintf("cannot compare: revision %d is no longer kept", revision.Revision-1))
		}
		return changes
	}

	older := &history[1]
	if !revision.Follows(older) {
		changes = append(changes, fmt.Sprintf("compared with revision %d", older.Revision))
	}
	return append(changes, describeChanges(name, older, revision, leftOut)...)
}

// describeChanges lists what differs between two revisions. It names paths and objects, never values.
func describeChanges(name string, from, to *v1alpha1.Installation, leftOut string) (changes []string) {
	add := func(what string, names []string) {
		if len(names) > 0 {
			slices.Sort(names)
			changes = append(changes, what+": "+fault.JoinFirst(slices.Compact(names)))
		}
	}

	before := cmp.Or(from.ChartVersion, from.Chart.Version)
	after := cmp.Or(to.ChartVersion, to.Chart.Version)
	switch {
	case before != after && before != "" && after != "":
		changes = append(changes, "version "+before+" to "+after)
	case from.Chart.Ref != to.Chart.Ref:
		changes = append(changes, "chart reference")
	case from.Chart != to.Chart:
		changes = append(changes, "chart archive")
	}

	if !from.ValuesLeftOut && !to.ValuesLeftOut {
		add("values", changedValuePaths(name, from.Values, to.Values))
	} else if !from.SameValues(to) {
		changes = append(changes, leftOut)
	}

	sources := compareSources(name, from, to)
	add("secrets", sources.changed)
	add("secrets set again", sources.unknown)
	add("source of secrets", sources.moved)
	add("valuesFrom", sources.objects)
	if sources.reordered {
		changes = append(changes, "order of valuesFrom")
	}
	if len(changes) == 0 { // a pipeline sets its secrets in every deploy, so this is named only as the revision's sole cause
		add("secrets set to the same values", sources.repeated)
	}
	return changes
}

// sourceChanges classifies the valuesFrom entries that differ between two revisions. Its lists may have duplicates.
type sourceChanges struct {
	changed   []string // secret inputs that were added, removed or given another value
	repeated  []string // secret inputs that were stored again with the same value
	unknown   []string // secret inputs that were stored again, and that the operator has not compared
	moved     []string // secret inputs that have the same value from another kind of source, such as a binding
	objects   []string // the other entries, as KIND/NAME
	reordered bool     // only the order differs
}

func compareSources(name string, from, to *v1alpha1.Installation) (c sourceChanges) {
	var changed, unchanged []string
	if to.Follows(from) {
		changed = to.ChangedSecrets
		unchanged = to.UnchangedSecrets
	}

	c.reordered = !slices.Equal(from.ValuesFrom, to.ValuesFrom)
	for _, entry := range slices.Concat(from.ValuesFrom, to.ValuesFrom) {
		if slices.Contains(from.ValuesFrom, entry) && slices.Contains(to.ValuesFrom, entry) {
			continue
		}

		c.reordered = false
		path := entry.TargetPath
		storedAgain := storesSecret(name, from, path) && storesSecret(name, to, path)
		sameValue := slices.Contains(unchanged, path)
		switch {
		case !entry.IsSecretInput():
			c.objects = append(c.objects, carryover.SourceName(entry))
		case sameValue && storedAgain:
			c.repeated = append(c.repeated, path)
		case sameValue:
			c.moved = append(c.moved, path)
		case storedAgain && !slices.Contains(changed, path):
			c.unknown = append(c.unknown, path)
		default:
			c.changed = append(c.changed, path)
		}
	}
	return c
}

// storesSecret reports whether a revision reads an input from one of the addon's own values Secrets.
func storesSecret(addon string, revision *v1alpha1.Installation, path string) bool {
	return strings.HasPrefix(cluster.SecretRefs(revision.ValuesFrom)[path].Name, v1alpha1.ValuesSecretPrefix(addon))
}
