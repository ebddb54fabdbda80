package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// A pipeline with a token for one addon follows the CLI's suggestions as they are printed.
func TestScopedToken_SuggestionsWork(t *testing.T) {
	h := newHarness(t)
	h.login()
	token := strings.TrimSpace(h.zae(0, "token", "create", "wiki-ci", "--addon", "wiki").Stdout)
	pipeline := func(exit int, args ...string) string {
		t.Helper()
		r, err := h.Zae(h.ctx, stack.Call{Args: args, Env: []string{"ZAE_TOKEN=" + token}})
		h.must(err)
		if r.Exit != exit {
			t.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
		}
		return r.Stdout + r.Stderr
	}
	suggested := func(output, start string) []string {
		t.Helper()
		command := regexp.MustCompile("zae (" + start + "[^;\n]*)").FindStringSubmatch(output)
		if command == nil {
			t.Fatalf("zae %s is not suggested in:\n%s", start, output)
		}
		return strings.Fields(command[1])
	}
	dir := filepath.Join(t.TempDir(), "wiki")
	h.zae(0, "addon", "init", "wiki", "--dir", dir)
	deploy := func(text string) string {
		objects := `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wiki-pages}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: wiki-text}
data: {text: ` + text + `}`
		h.must(os.WriteFile(filepath.Join(dir, "templates", "extra.yaml"), []byte(objects), 0o600))
		return pipeline(0, "addon", "add", dir, "--mode", "shared", "--yes", "--wait")
	}
	deployed := func(text string) {
		t.Helper()
		wait.For(h, "wiki has the text "+text, func() error { return wait.Equal(h.get("configmap/wiki-text", ".data.text"), text) })
	}

	deploy("first")
	upgraded := deploy("second")
	deployed("second")
	pipeline(0, append(suggested(upgraded, "addon rollback wiki"), "--yes")...)
	deployed("first")

	problems := func() string { return pipeline(0, "problem", "list") }
	wait.For(h, "the missing backup is reported", func() error { return wait.Contains(problems(), "no-backup") })
	pipeline(0, suggested(strings.ReplaceAll(problems(), " ID ", " no-backup/wiki "), "problem silence no-backup")...)
	wait.For(h, "the problem is gone", func() error { return wait.NotContains(problems(), "no-backup") })

	// Simulated pods cannot take a backup, so these get as far as the operator, which has no repository.
	listOwn := suggested(pipeline(5, "addon", "backups"), "addon backups")
	for _, args := range [][]string{listOwn, {"addon", "backup", "wiki"}, {"addon", "rollback", "wiki", "--with-data", "--revision", "1", "--yes"}} {
		if output := pipeline(3, args...); !strings.Contains(output, "repository") {
			t.Errorf("%v: got %s", args, output)
		}
	}

	h.publish("blog", "1.0.0", "a")
	addOther := []string{"addon", "add", h.ref("blog"), "--yes"}
	token = strings.TrimSpace(h.zae(0, suggested(pipeline(5, addOther...), "token create")...).Stdout)
	pipeline(0, addOther...)
	h.waitPhase("blog", "Ready")
}
