package worker

import "testing"

func TestContainsWord(t *testing.T) {
	for source, want := range map[string]bool{"ab": true, "abc ab": true, "x-ab-y": true, "abab": false, "cab ab1": false, "": false} {
		if got := containsWord(source, "ab"); got != want {
			t.Errorf("containsWord(%q, ab) = %t, want %t", source, got, want)
		}
	}
}
