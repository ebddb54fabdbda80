package ui

import (
	"strings"

	"zaentrum.io/zae/internal/base/display"
)

// Nearest returns the closest candidate within two edits of word, or "".
func Nearest(word string, candidates []string) string {
	best, bestAt := "", 3
	for _, c := range candidates {
		if d := display.Distance(strings.ToLower(word), strings.ToLower(c)); d < bestAt && d < max(len(c), len(word)) {
			best, bestAt = c, d
		}
	}
	return best
}
