package hack_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// fakeGo finds three stale packages. Its build of zae compiles two, and ends when its input is closed.
const fakeGo = `#!/bin/sh
case "$*" in
'env GOVERSION') echo "$FAKE_VERSION" ;;
*Stale*) printf 'a\nb\nc\n' ;;
build*/zae)
  echo go: downloading a module
  cd "$GOTMPDIR" && mkdir b1 b2 && touch b1/_pkg_.a b2/_pkg_.a
  cat
  ;;
*/demo) echo undefined: x && exit 1 ;;
esac
`

// withFakeGo returns the command for a script in this directory.
func withFakeGo(t *testing.T, name string, args ...string) *exec.Cmd {
	t.Helper()
	if _, err := os.Stat(name); err != nil { // which makes it an input of go test's cache
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte(fakeGo), 0o700); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("./"+name, args...)
	cmd.Env = []string{"PATH=" + dir + ":" + os.Getenv("PATH"), "PROGRESS_SECONDS=1", "ZAE_LDFLAGS="}
	return cmd
}

func TestBuild_ShowsProgressAndOnlyTheFailedOutput(t *testing.T) {
	cmd := withFakeGo(t, "build", "zae", "demo", "testbed")
	input, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var steps strings.Builder
	for lines := bufio.NewScanner(output); lines.Scan(); {
		line := lines.Text()
		switch {
		case strings.HasSuffix(line, "s  2 of 3 packages compiled"):
			input.Close()
		case strings.HasPrefix(line, "      2m"):
			t.Errorf("the progress is still %q", line)
			input.Close()
		case !strings.HasPrefix(line, " "):
			fmt.Fprintln(&steps, line)
		}
	}
	const want = "[1/3] Compiling zae\n[2/3] Compiling the demo\nundefined: x\n"
	if err := cmd.Wait(); err == nil || steps.String() != want {
		t.Errorf("got the error %v and\n%s\nwant a failure and\n%s", err, &steps, want)
	}
}

func TestNeedGo_RefusesOldVersions(t *testing.T) {
	for version, want := range map[string]string{
		"go1.100.0":          "",
		"go1.99rc1 X:jsonv2": "",
		"go1.9.7":            "or newer, but found 1.9.7",
		"":                   "or newer, but found an unusable one",
	} {
		cmd := withFakeGo(t, "need-go")
		cmd.Env = append(cmd.Env, "FAKE_VERSION="+version)
		out, err := cmd.CombinedOutput()
		if (err == nil) != (want == "") || !strings.Contains(string(out), want) {
			t.Errorf("%q: got %q and the error %v, want %q", version, out, err, want)
		}
	}
}
