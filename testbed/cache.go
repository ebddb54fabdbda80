package testbed

import (
	"context"
	"io"
	"os"
	"path/filepath"
)

// Cached returns a directory in the testbed's cache. If it is incomplete, fill creates it; concurrent callers wait for
// that.
func Cached(ctx context.Context, name string, progress io.Writer, fill func(dir string) error) (string, error) {
	cache, err := cacheDir()
	if err != nil {
		return "", err
	}
	report := progressTo(progress)
	return fillOnce(ctx, filepath.Join(cache, name), report, func(dir string) error {
		report("preparing %s; the result is cached", name)
		return fill(dir)
	})
}

func fillOnce(ctx context.Context, dir string, progress progressFunc, fill func(dir string) error) (string, error) {
	unlock, err := lock(ctx, dir+".lock", func() { progress("waiting for another process that prepares %s", filepath.Base(dir)) })
	if err != nil {
		return "", err
	}
	defer unlock()
	complete := filepath.Join(dir, ".complete")
	if _, err := os.Stat(complete); err == nil {
		return dir, nil
	}
	if err := os.RemoveAll(dir); err != nil { // left by an interrupted call
		return "", err
	}
	if err := fill(dir); err != nil {
		return "", err
	}
	return dir, os.WriteFile(complete, nil, 0o644)
}
