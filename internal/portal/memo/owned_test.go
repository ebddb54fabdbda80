package memo

import (
	"context"
	"fmt"
	"testing"
)

// loads reports whether reading a key calls load, and runs during inside it.
func loads(t *testing.T, c *Owned, key, owner string, during func()) (called bool) {
	t.Helper()
	got, err := GetOwned(t.Context(), c, key, func(context.Context) (Loaded[string], error) {
		called = true
		during()
		return Loaded[string]{Value: &key, Owner: owner, Bytes: 800}, nil
	})
	if err != nil || *got != key {
		t.Fatalf("got %v, %v; want %s", got, err, key)
	}
	return called
}

func TestOwned_InvalidatesOneOwner(t *testing.T) {
	c := &Owned{MaxBytes: 1 << 20}
	loads(t, c, "first", "a", func() {})
	loads(t, c, "other", "b", func() {})
	loads(t, c, "slow", "a", func() { c.Invalidate("a") })
	for key, want := range map[string]bool{"first": true, "slow": true, "other": false} {
		if got := loads(t, c, key, "c", func() {}); got != want {
			t.Errorf("%s was loaded again: %t, want %t", key, got, want)
		}
	}
}

func TestOwned_LimitsBytes(t *testing.T) {
	c := &Owned{MaxBytes: 10_000}
	for i := range 100 {
		loads(t, c, fmt.Sprint(i), fmt.Sprint(i), func() {})
	}
	if len(c.values) != 10 || len(c.owners) != 10 {
		t.Errorf("got %d values of %d owners, want 10", len(c.values), len(c.owners))
	}
}
