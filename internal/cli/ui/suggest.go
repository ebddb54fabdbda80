package ui

import "strings"

// Nearest returns the closest candidate within two edits of word, or "".
func Nearest(word string, candidates []string) string {
	best, bestAt := "", 3
	for _, c := range candidates {
		if d := Distance(strings.ToLower(word), strings.ToLower(c)); d < bestAt && d < max(len(c), len(word)) {
			best, bestAt = c, d
		}
	}
	return best
}

// Distance returns the Levenshtein distance, or an upper bound for very long strings.
func Distance(a, b string) int {
	if len(a) > 128 || len(b) > 128 {
		return len(a) + len(b)
	}
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			cost := 1
			if a[i] == b[j] {
				cost = 0
			}
			diagonal, row[j+1] = row[j+1], min(row[j+1]+1, row[j]+1, diagonal+cost)
		}
	}
	return row[len(b)]
}
