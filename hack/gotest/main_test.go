package main

import (
	"strings"
	"testing"
)

func TestRun(t *testing.T) {
	for _, tc := range []struct {
		args, want string
		fails      bool
	}{
		{"-run=Passes|Skips", "counterpart: a fake (sample.TestPasses)\nskipped: needs a server (sample.TestSkips)\n", false},
		{"-run=Passes|Fails", "got 1, want 2", true},
		{"-run=Passes|Exits", "the last words", true},
		{"-run=Passes -v", "a detail", false},
		{"./testdata/absent", "directory not found", true},
	} {
		var out strings.Builder
		err := run(&out, strings.Fields("-vet=off ./testdata/sample "+tc.args))
		hasDetail := strings.Contains(out.String(), "a detail")
		if (err != nil) != tc.fails || !strings.Contains(out.String(), tc.want) || hasDetail != strings.HasSuffix(tc.args, "-v") {
			t.Errorf("%s: got the error %v and\n%s\nwant %q", tc.args, err, &out, tc.want)
		}
	}
}
