package testbed

import (
	"errors"
	"os"
	"path/filepath"
	"time"
)

const temporaryPrefix = "zae-testbed-"

// removeStale removes the temporary directories of killed testbeds.
func removeStale() {
	dirs, _ := filepath.Glob(filepath.Join(os.TempDir(), temporaryPrefix+"*"))
	for _, dir := range dirs {
		path := filepath.Join(dir, lockFile)
		// A testbed that has just started may not hold its lock yet.
		if info, err := os.Stat(path); err != nil || time.Since(info.ModTime()) < time.Minute {
			continue
		}
		if unlock, err := tryLock(path); err == nil {
			os.RemoveAll(dir)
			unlock()
		}
	}
}

func makeTempDir() (string, error) {
	removeStale()
	return os.MkdirTemp("", temporaryPrefix)
}

// TempDir creates a temporary directory. If this process is killed before it calls remove, a later testbed removes it.
func TempDir() (dir string, remove func() error, err error) {
	if dir, err = makeTempDir(); err != nil {
		return "", nil, err
	}
	unlock, err := tryLock(filepath.Join(dir, lockFile))
	if err != nil {
		return "", nil, errors.Join(err, os.RemoveAll(dir))
	}
	return dir, func() error {
		defer unlock()
		return os.RemoveAll(dir)
	}, nil
}
