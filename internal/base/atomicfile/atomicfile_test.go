package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func names(t *testing.T, dir string) []string {
	t.Helper()
	list, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, entry := range list {
		out = append(out, entry.Name())
	}
	return out
}

func want(t *testing.T, path, text string) {
	t.Helper()
	if got, err := os.ReadFile(path); err != nil || string(got) != text {
		t.Errorf("%s has %q, %v, want %q", path, got, err, text)
	}
}

func TestWrite_RemovesStaleTempFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	path := filepath.Join(dir, "a.json")
	now := time.Now()
	for name, age := range map[string]time.Duration{
		"a.json.tmp-123": 2 * time.Minute, "a.json.tmp-124": time.Second, // still being written by another process
		"a.json.tmp-mine": time.Hour, "a.json.tmp-": time.Hour, "a.json.20260101": time.Hour, "b.json.tmp-1": time.Hour,
	} {
		if err := errors.Join(os.WriteFile(filepath.Join(dir, name), nil, 0o600), os.Chtimes(filepath.Join(dir, name), now, now.Add(-age))); err != nil {
			t.Fatal(err)
		}
	}
	if err := Write(path, []byte("new"), 0o640); err != nil {
		t.Fatal(err)
	}
	want(t, path, "new")
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o640 {
		t.Errorf("got %v, %v", info.Mode(), err)
	}
	if got := names(t, dir); len(got) != 6 || got[0] != "a.json" || got[3] != "a.json.tmp-124" {
		t.Errorf("remaining files: %v", got)
	}
}

func TestCommit_RecreatesRemovedTempFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p, err := Begin(filepath.Join(dir, "a"))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Drop()
	if err := errors.Join(p.Reserve(100), os.Remove(p.f.Name()), p.Commit([]byte("short"), 0o600)); err != nil {
		t.Fatal(err)
	}
	want(t, filepath.Join(dir, "a"), "short")
	p.Drop()
	if got := names(t, dir); len(got) != 1 {
		t.Errorf("remaining files: %v", got)
	}
}

func TestResolve_FollowsSymlinks(t *testing.T) {
	t.Parallel()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	at := func(name string) string { return filepath.Join(dir, name) }
	if err := errors.Join(
		os.MkdirAll(at("real/sub"), 0o700), os.Symlink("real/sub", at("short")), os.Symlink("../file", at("real/sub/link")),
		os.Symlink("loop", at("loop")), os.Symlink(at("short/link"), at("far")),
	); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"plain": "plain", "short/link": "real/file", "far": "real/file", "real/sub": "real/sub",
	} {
		if got, err := Resolve(at(path)); err != nil || got != at(want) {
			t.Errorf("%s leads to %s, %v", path, got, err)
		}
	}
	var pe *fs.PathError
	if _, err := Resolve(at("loop")); !errors.As(err, &pe) {
		t.Errorf("got %v", err)
	}
}
