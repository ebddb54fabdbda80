package display

import "testing"

func TestSuggestionBudget_LimitsComparisons(t *testing.T) {
	for _, size := range []int{100, 1000, 10_000, 2 * maxComparisons} {
		var budget SuggestionBudget
		candidates := make([]string, size)
		compared := 0
		for range size {
			compared += len(budget.Take(candidates))
		}
		if want := min(size*size, max(size, maxComparisons)); compared != want {
			t.Errorf("%d words and candidates: got %d comparisons, want %d", size, compared, want)
		}
	}
}
