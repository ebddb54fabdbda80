package store_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/mounttest"
	"zaentrum.io/zae/internal/test/wait"
)

const databaseFile = "registry.db"

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checkCopy copies a database of registerForever. The copy must have only whole registrations, and those up to a step.
func checkCopy(t *testing.T, from string, step int) {
	t.Helper()
	to := filepath.Join(t.TempDir(), "copy.db")
	if _, err := store.Copy(t.Context(), from, to); err != nil {
		t.Fatalf("copying %s: %v", from, err)
	}
	if files := fileNames(t, filepath.Dir(to)); !slices.Equal(files, []string{"copy.db"}) {
		t.Errorf("the copy consists of %q, want one file", files)
	}

	s := open(t, to)
	addons, err := s.Addons(t.Context())
	check(t, err)
	checkRowCounts(t, s, addons)
	for i := range step + 1 {
		key := fmt.Sprintf("addon-%d", i)
		removedLater := i%3 == 1
		if !removedLater && !slices.ContainsFunc(addons, func(a store.Addon) bool { return a.Key == key }) {
			t.Errorf("the copy of %s lacks %s, which was registered before it began", from, key)
		}
	}
}

func fileNames(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	check(t, err)
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

// startWriter runs registerForever in another process until the test ends. It returns the number of completed steps.
func startWriter(t *testing.T, file string) *atomic.Int64 {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), childEnv+"="+file)
	out, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())

	var steps atomic.Int64
	var reader sync.WaitGroup
	reader.Go(func() {
		for lines := bufio.NewScanner(out); lines.Scan(); steps.Add(1) {
			if !strings.HasPrefix(lines.Text(), "done ") {
				t.Errorf("the writer failed: %s", lines.Text())
			}
		}
	})
	t.Cleanup(func() {
		reader.Wait()
		_ = cmd.Wait() // it was killed
	})
	return &steps
}

func TestCopy_IsConsistentWhileTheServerWrites(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) {
		disk := mounttest.Disk(t, "512m")
		readOnly := mounttest.ReadOnly(t, disk)
		steps := startWriter(t, filepath.Join(disk, databaseFile))

		for _, dir := range []string{disk, readOnly, disk, readOnly} {
			before := steps.Load()
			wait.For(t, func() error { return wait.Equal("the writer advances", steps.Load() > before+2, true) })
			checkCopy(t, filepath.Join(dir, databaseFile), int(steps.Load())-1)
		}
	})
}

func TestCopy_NeedsOnlyReadAccess(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) {
		temporary := t.TempDir()
		t.Setenv("TMPDIR", temporary)

		states := map[string]func(t *testing.T, file string){
			"killed server":                   func(*testing.T, string) {},
			"killed server, no -shm file":     func(t *testing.T, file string) { check(t, os.Remove(file+"-shm")) },
			"stopped server, like a snapshot": closeCleanly,
		}
		restrictions := map[string]func(t *testing.T, disk string) string{
			"read-only mount":     mounttest.ReadOnly,
			"read-only files":     func(t *testing.T, disk string) string { return chmodFiles(t, disk, 0o400) },
			"read-only directory": readOnlyDirectory,
			"symbolic link":       linkToReadOnlyMount,
		}
		for state, leave := range states {
			for restriction, restrict := range restrictions {
				t.Run(state+"/"+restriction, func(t *testing.T) {
					disk := mounttest.Disk(t, "64m")
					file := filepath.Join(disk, databaseFile)
					last := killedWriter(t, file, 3)
					leave(t, file)
					files := fileNames(t, disk)

					source := filepath.Join(restrict(t, disk), databaseFile)
					checkCopy(t, source, last)
					_, err := store.UncopiedTokens(t.Context(), source)
					check(t, err)
					if after := fileNames(t, disk); !slices.Equal(after, files) {
						t.Errorf("the copy changed the source's files from %q to %q", files, after)
					}
				})
			}
		}

		if left := fileNames(t, temporary); len(left) > 0 {
			t.Errorf("temporary copies remain: %q", left)
		}
	})
}

func closeCleanly(t *testing.T, file string) {
	t.Helper()
	s, err := store.Open(t.Context(), file)
	check(t, err)
	check(t, s.Close())
}

func chmodFiles(t *testing.T, dir string, mode os.FileMode) string {
	t.Helper()
	for _, name := range fileNames(t, dir) {
		check(t, os.Chmod(filepath.Join(dir, name), mode))
	}
	return dir
}

func readOnlyDirectory(t *testing.T, dir string) string {
	t.Helper()
	check(t, os.Chmod(dir, 0o500))
	return dir
}

func linkToReadOnlyMount(t *testing.T, disk string) string {
	t.Helper()
	dir := t.TempDir()
	check(t, os.Symlink(filepath.Join(mounttest.ReadOnly(t, disk), databaseFile), filepath.Join(dir, databaseFile)))
	return dir
}

func TestMove_RefusesASourceThatItCannotRetire(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) {
		disk := mounttest.Disk(t, "8m")
		closeCleanly(t, filepath.Join(disk, databaseFile))

		source := filepath.Join(mounttest.ReadOnly(t, disk), databaseFile)
		_, err := store.Move(t.Context(), source, filepath.Join(disk, "unused.db"), "uid")
		if err == nil || !strings.Contains(err.Error(), "read-only file system") {
			t.Errorf("got %v, want a refusal of the read-only source", err)
		}
	})
}

// The rows fit in the -wal file before they also fit in the main file. A backup that succeeded then would lose them.
func TestCopy_SucceedsOnlyWithOneCompleteFile(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) {
		source := filepath.Join(t.TempDir(), databaseFile)
		last := killedWriter(t, source, 60)

		const step = 32 << 10
		for room := int64(step); ; room += step {
			disk := mounttest.Disk(t, "8m")
			target := filepath.Join(disk, "backup.db")
			closeCleanly(t, target) // a failed migration would be retried for seconds
			free := mounttest.Fill(t, disk, room)
			_, err := store.Copy(t.Context(), source, target)
			free()
			if err != nil && strings.Contains(fault.From(err).Hint, "free space") {
				continue
			}

			check(t, err)
			if files := fileNames(t, disk); !slices.Equal(files, []string{"backup.db"}) {
				t.Fatalf("with %d bytes of room, the backup consists of %q", room, files)
			}
			checkCopy(t, target, last)
			return
		}
	})
}

func TestOpen_DamagedFileIsNotAFullDisk(t *testing.T) {
	file := filepath.Join(t.TempDir(), databaseFile)
	check(t, os.WriteFile(file, []byte(strings.Repeat("not SQLite", 1000)), 0o600))
	_, err := store.Open(t.Context(), file)
	wantOtherThanFullDisk(t, err, "file is not a database")
}

func TestStore_OtherIOErrorIsNotAFullDisk(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) { // in its own process, because it lowers a limit
		file := filepath.Join(t.TempDir(), databaseFile)
		closeCleanly(t, file)
		s := open(t, file)

		var limit syscall.Rlimit
		check(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
		defer func() { check(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit)) }()
		check(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 1, Max: limit.Max}))

		err := s.Fail(t.Context(), "notes", "unreachable", noon())
		wantOtherThanFullDisk(t, err, "disk I/O error (778)") // SQLITE_IOERR_WRITE
		check(t, s.CheckDisk(t.Context()))
	})
}

func wantOtherThanFullDisk(t *testing.T, err error, cause string) {
	t.Helper()
	if !strings.Contains(store.Cause(err), cause) {
		t.Fatalf("got %v with the cause %q, want %q", err, store.Cause(err), cause)
	}
	if f := fault.From(err); strings.Contains(f.Message, "full") || f.Hint != "" {
		t.Errorf("got %q with the hint %q, want no mention of a full disk", f.Message, f.Hint)
	}
}
