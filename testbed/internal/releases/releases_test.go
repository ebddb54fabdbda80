package releases

import (
	"regexp"
	"testing"
)

// The Makefile takes the second word of each line, so the list can have no comment and no empty line.
func TestList_HasVersionsAndCommits(t *testing.T) {
	valid := regexp.MustCompile(`^\d+\.\d+\.\d+ [0-9a-f]{7,}$`)
	for _, release := range all() {
		if line := release.Version + " " + release.Commit; !valid.MatchString(line) {
			t.Errorf("releases.txt has the line %q, want VERSION COMMIT", line)
		}
	}
}

func TestAtLeast(t *testing.T) {
	for version, want := range map[string]bool{"0.9.0": false, "0.10.0": true, "0.11.0": true} {
		if got := AtLeast(Commit(version), "0.10.0"); got != want {
			t.Errorf("%s is at least 0.10.0: got %t, want %t", version, got, want)
		}
	}
}
