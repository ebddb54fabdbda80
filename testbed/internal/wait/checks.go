package wait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Equal returns an error unless got is want.
func Equal[V comparable](got, want V) error {
	return That(got == want, "got %#v, want %#v", got, want)
}

// NotEqual returns an error if got is one of unwanted.
func NotEqual[V comparable](got V, unwanted ...V) error {
	return That(!slices.Contains(unwanted, got), "got %#v, want another value", got)
}

// AtLeast returns an error if got is less than minimum.
func AtLeast[V cmp.Ordered](got, minimum V) error {
	return That(got >= minimum, "got %v, want at least %v", got, minimum)
}

// Contains returns an error unless got contains all parts.
func Contains(got string, parts ...string) error {
	for _, part := range parts {
		if !strings.Contains(got, part) {
			return fmt.Errorf("missing %q in:\n%s", part, got)
		}
	}
	return nil
}

// NotContains returns an error if got contains part.
func NotContains(got, part string) error {
	return That(!strings.Contains(got, part), "found %q in:\n%s", part, got)
}

// Len returns an error unless got has want items.
func Len[V any](got []V, want int) error {
	return That(len(got) == want, "got %d items, want %d: %v", len(got), want, got)
}

// That returns the formatted error unless the condition holds.
func That(condition bool, format string, args ...any) error {
	if condition {
		return nil
	}
	return fmt.Errorf(format, args...)
}
