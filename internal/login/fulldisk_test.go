//go:build linux

package login

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"zaentrum.io/zae/internal/fault"
)

// smallDisk mounts a 64 KiB tmpfs.
func smallDisk(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=64k,mode=0700"); err != nil {
		if errors.Is(err, syscall.EPERM) {
			t.Skip("needs permission to mount a file system")
		}
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

func TestRefresh_KeyringNeedsNoWritableDisk(t *testing.T) {
	t.Parallel()
	for name, breakDisk := range map[string]func(dir string) error{
		"full": func(dir string) error {
			err := os.WriteFile(filepath.Join(dir, "filler"), make([]byte, 1<<20), 0o600)
			if errors.Is(err, syscall.ENOSPC) {
				return nil
			}
			return errors.Join(errors.New("it is not full"), err)
		},
		"read-only": func(dir string) error { return syscall.Mount("", dir, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, "") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := smallDisk(t)
			i, web := newIssuer(t)
			b, k := inKeyringAt(t, i, web, dir, -time.Minute)
			before := fileText(t, b.Store)
			if err := breakDisk(dir); err != nil {
				t.Fatal(err)
			}
			var reported []error
			b.OnMetadataError = func(_ string, why error) { reported = append(reported, why) }
			b.OnSaveError = func(_ string, why error) { t.Errorf("unkept: %v", why) }
			got, err := b.Token(t.Context(), instance)
			if err != nil || got == "old-access" || i.Refreshes() != 1 {
				t.Fatalf("got %q, %v, after %d refreshes", got, err, i.Refreshes())
			}
			if len(reported) != 1 || !strings.Contains(reported[0].Error(), "cannot write sessions file") {
				t.Errorf("reported %v", reported)
			}
			if fileText(t, b.Store) != before || !strings.Contains(k.text(), got) {
				t.Error("the file was changed, or the keyring was not")
			}
			wantNoTempFiles(t, b.Store)
			// Another command finds it in the keyring.
			if again, err := b.Token(t.Context(), instance); err != nil || again != got || i.Refreshes() != 1 {
				t.Errorf("then got %q, %v", again, err)
			}
		})
	}
}

func TestRefresh_FullDiskPreservesRefreshToken(t *testing.T) {
	t.Parallel()
	dir := smallDisk(t)
	i, web := newIssuer(t)
	b := stored(t, i, web, -time.Minute)
	sess, _, err := b.Store.Get(instance)
	if err != nil {
		t.Fatal(err)
	}
	b.Store = NewStore(dir)
	if _, err := b.Store.Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	if err := b.Store.withRefreshLock(t.Context(), Session{}, func() error { return nil }); err != nil { // creates the lock file
		t.Fatal(err)
	}
	before := fileText(t, b.Store)
	filler := filepath.Join(dir, "filler")
	if err := os.WriteFile(filler, make([]byte, 1<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("not full: %v", err)
	}
	_, err = b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "cannot refresh", "no space left on device", "the session was kept")
	if fileText(t, b.Store) != before || i.Refreshes() != 0 {
		t.Errorf("after %d refreshes the file has changed: %v", i.Refreshes(), fileText(t, b.Store) != before)
	}
	wantNoTempFiles(t, b.Store)
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	if got, err := b.Token(t.Context(), instance); err != nil || got == "old-access" || i.Refreshes() != 1 {
		t.Errorf("with room got %q, %v, after %d refreshes", got, err, i.Refreshes())
	}
}
