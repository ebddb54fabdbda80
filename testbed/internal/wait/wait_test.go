package wait

import (
	"fmt"
	"testing"
	"testing/synctest"
)

type recorder struct{ failure string }

func (*recorder) Helper() {}

func (r *recorder) Fatalf(format string, args ...any) { r.failure = fmt.Sprintf(format, args...) }

func TestFor_ReportsLastError(t *testing.T) {
	for last, want := range map[string]string{
		"Ready":  "",
		"Failed": `timed out after 2m0s waiting until it is ready: got "Failed", want "Ready"`,
	} {
		synctest.Test(t, func(t *testing.T) {
			var r recorder
			phase := "Installing"
			For(&r, "it is ready", func() error {
				err := Equal(phase, "Ready")
				phase = last
				return err
			})
			if r.failure != want {
				t.Errorf("with phase %s, the failure is %q, want %q", last, r.failure, want)
			}
		})
	}
}

func TestChecks(t *testing.T) {
	for name, c := range map[string]struct{ holds, fails error }{
		"Equal":       {Equal(1, 1), Equal(1, 2)},
		"NotEqual":    {NotEqual(1, 2, 3), NotEqual(3, 2, 3)},
		"AtLeast":     {AtLeast(2, 2), AtLeast(1, 2)},
		"Contains":    {Contains("ab", "a", "b"), Contains("ab", "a", "c")},
		"NotContains": {NotContains("ab", "c"), NotContains("ab", "b")},
		"Len":         {Len([]int{1}, 1), Len([]int{1}, 0)},
	} {
		if c.holds != nil || c.fails == nil {
			t.Errorf("%s returned %v and %v, want nil and an error", name, c.holds, c.fails)
		}
	}
}
