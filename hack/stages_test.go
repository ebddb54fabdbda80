package hack_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestStages_ContinueAndRerunWhatFailed(t *testing.T) {
	script, err := os.ReadFile("stages") // which makes it an input of go test's cache
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	const makefile = "a b c d:\n\t@echo ran $@; echo skipped: test of $@; echo go: 5 passed, 0 failed, 1 skipped; [ $@ != \"$$BROKEN\" ] || ! echo failed: test of $@\n"
	if err := os.WriteFile(filepath.Join(dir, "Makefile"), []byte(makefile), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		env, want, total, failures string
	}{
		{"BROKEN=b SKIP=d", "ran a ran b ran c a passed b failed c passed d skipped", "15 passed, 0 failed, 3 skipped", "b:\n  failed: test of b\n"},
		{"FAILED=1 SKIP=d", "ran b a passed b passed c passed d skipped", "15 passed, 0 failed, 3 skipped", ""},
		{"BROKEN=a", "ran a ran b ran c ran d a failed b passed c passed d passed", "20 passed, 0 failed, 4 skipped", "a:\n  failed: test of a\n"},
	} {
		cmd := exec.Command("bash", "-c", string(script), "stages", "results", "a", "b", "c", "d")
		cmd.Dir = dir
		cmd.Env = append(strings.Fields(step.env), "PATH="+os.Getenv("PATH"))
		out, err := cmd.Output()
		lines := regexp.MustCompile(`(?m)^(ran|[a-d]) +\w+`).FindAllString(string(out), -1)
		if got := strings.Join(strings.Fields(strings.Join(lines, " ")), " "); got != step.want || (err != nil) != (step.failures != "") {
			t.Errorf("%s: got %q and the error %v, want %q", step.env, got, err, step.want)
		}
		if !strings.HasSuffix(string(out), "\ntotal: "+step.total+"\n") {
			t.Errorf("%s: the last line is not the total %q:\n%s", step.env, step.total, out)
		}
		summary := "\nskipped tests are listed in results/*.log; make test-all runs them\n" + step.failures + "\nSTAGE"
		if !strings.Contains(string(out), summary) || strings.Contains(string(out), "skipped: test") {
			t.Errorf("%s: want the summary %q, and no list of skipped tests:\n%s", step.env, summary, out)
		}
		log, err := os.ReadFile(filepath.Join(dir, "results", "a.log"))
		if err != nil || !strings.Contains(string(log), "skipped: test of a") {
			t.Errorf("%s: the log lacks the skipped test: %v\n%s", step.env, err, log)
		}
	}
}
