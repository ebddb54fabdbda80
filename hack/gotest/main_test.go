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
		{"-run=Passes|Skips", "counterpart: a fake (sample.TestPasses)\nskipped: needs a server (sample.TestSkips)\ngo: 1 passed, 0 failed, 1 skipped\n", false},
		{"-run=Passes|Fails", "got 1, want 2", true},
		{"-run=DumpsLog", "s)\n    sample_test.go:28: the assertion\n", true},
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

func TestSummary_CountsFailedPackagesAndRanksTests(t *testing.T) {
	var out strings.Builder
	r := report{out: &out, running: map[testID][]string{}, notes: map[string][]testID{}, results: map[string]int{}}
	r.add(event{testID: testID{"a", "TestQuick"}, Action: "pass", Elapsed: 0.1})
	r.add(event{testID: testID{"a", "TestSlow"}, Action: "output", Output: " a_test.go:1: ran for 2 s, excluding the wait for a slot\n"})
	r.add(event{testID: testID{"a", "TestSlow"}, Action: "pass", Elapsed: 200})
	r.add(event{testID: testID{"a", "TestSlower"}, Action: "fail", Elapsed: 30})
	r.add(event{Package: "a", Action: "fail", Elapsed: 33})
	r.add(event{Package: "b", Action: "fail"})
	r.summarize()
	const want = `slowest:  30s a.TestSlower
slowest:   2s a.TestSlow
failed: a (a.TestSlower)
failed: b (b.TestMain)
go: 2 passed, 2 failed, 0 skipped
`
	if out.String() != want {
		t.Errorf("got\n%s\nwant\n%s", &out, want)
	}
}
