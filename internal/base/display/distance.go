package display

import "strings"

// maxCompared limits the cost of Distance, and keeps each distance within a byte.
const maxCompared = 128

// Distance returns the edit distance for suggesting a name, counting a swap of adjacent letters as one edit. For very
// long strings it returns an upper bound.
func Distance(a, b string) int {
	if len(a) > maxCompared || len(b) > maxCompared {
		return len(a) + len(b)
	}
	// Each row of the table depends only on the two before it.
	var rows [3][maxCompared + 1]uint8
	for j := range len(b) + 1 {
		rows[0][j] = uint8(j)
	}
	for i := 1; i <= len(a); i++ {
		row := &rows[i%3]
		previous := &rows[(i-1)%3]
		row[0] = uint8(i)
		for j := 1; j <= len(b); j++ {
			replaced := previous[j-1]
			if a[i-1] != b[j-1] {
				replaced++
			}
			row[j] = min(previous[j]+1, row[j-1]+1, replaced)
			isSwap := i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1]
			if isSwap {
				row[j] = min(row[j], rows[(i-2)%3][j-2]+1)
			}
		}
	}
	return int(rows[len(a)%3][len(b)])
}

// Nearest returns the closest candidate within two edits of word, or "".
func Nearest(word string, candidates []string) string {
	lower := strings.ToLower(word)
	best, bestAt := "", 3
	for _, c := range candidates {
		if d := Distance(lower, strings.ToLower(c)); d < bestAt && d < max(len(c), len(word)) {
			best, bestAt = c, d
		}
	}
	return best
}

// maxComparisons allows 100 searches among 3,000 candidates.
const maxComparisons = 300_000

// SuggestionBudget limits the search for suggestions, which compares each word with every candidate. The zero value is
// ready to use.
type SuggestionBudget struct{ spent int }

// Take returns the candidates for one more search, or none if earlier searches have used up the budget.
func (b *SuggestionBudget) Take(candidates []string) []string {
	if b.spent >= maxComparisons {
		return nil
	}
	b.spent += len(candidates)
	return candidates
}
