package fault

import (
	"strings"
	"testing"
)

func TestSome(t *testing.T) {
	t.Parallel()
	all := strings.Split("abcdefghij", "")
	for n, want := range map[int]string{0: "", 1: "a", 8: "a, b, c, d, e, f, g, h", 9: "a, b, c, d, e, f, g, h and 1 more", 10: "a, b, c, d, e, f, g, h and 2 more"} {
		if got := JoinFirst(all[:n]); got != want {
			t.Errorf("of %d: %q", n, got)
		}
	}
}
