package wrap

import (
	"maps"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// Relocate returns a copy of the author's values at the chart's own paths, so that they can be compared with the chart.
// A key such as NAME.a.b loses its prefix too, and is then checked like any key with dots.
func (u Upstream) Relocate(own map[string]any) map[string]any {
	own = values.CloneTree(own)
	for key, value := range maps.Clone(own) {
		if rest, hasDottedPrefix := strings.CutPrefix(key, u.Name+"."); hasDottedPrefix {
			delete(own, key)
			values.Set(own, []string{u.Name, rest}, value)
		}
	}
	own, _ = u.withoutPrefix(own) // New reports the notes
	return own
}
