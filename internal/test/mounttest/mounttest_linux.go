// Package mounttest gives a test small and read-only file systems that no other process sees.
package mounttest

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

const (
	// testEnv names the test for which a process was started.
	testEnv = "ZAE_MOUNT_TEST"
	// userID is not root, so that file permissions apply.
	userID = 1000
)

// Run runs the body of a top-level test in a new process, which has its own user and mount namespaces. It needs no root, and
// skips the test if the kernel allows no user namespace.
func Run(t *testing.T, body func(t *testing.T)) {
	t.Helper()
	if os.Getenv(testEnv) == t.Name() {
		Disk(t, "4k") // if mounts are refused, this skips the test itself, and not only its subtests
		body(t)
		return
	}

	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), testEnv+"="+t.Name())
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: userID, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: userID, HostID: os.Getgid(), Size: 1}},
		AmbientCaps: []uintptr{unix.CAP_SYS_ADMIN},
	}
	var output strings.Builder
	cmd.Stdout = &output
	cmd.Stderr = &output
	if err := cmd.Start(); err != nil {
		t.Skip("needs unprivileged user namespaces:", err)
	}
	if err := cmd.Wait(); err != nil {
		t.Fatalf("in the mount namespace: %v\n%s", err, &output)
	}
	if !strings.Contains(output.String(), "--- PASS: "+t.Name()+" ") {
		t.Skipf("in the mount namespace:\n%s", &output)
	}
}

// Disk mounts a tmpfs of a size such as 8m, and returns its directory. Call it within Run.
func Disk(t *testing.T, size string) string {
	t.Helper()
	return mount(t, "tmpfs", "tmpfs", 0, "size="+size)
}

// ReadOnly mounts a Disk a second time, read-only, and returns that directory. It shows later changes to the disk.
func ReadOnly(t *testing.T, disk string) string {
	t.Helper()
	dir := mount(t, disk, "", syscall.MS_BIND, "")
	if err := syscall.Mount("", dir, "", syscall.MS_REMOUNT|syscall.MS_BIND|syscall.MS_RDONLY, ""); err != nil {
		t.Fatal(err)
	}
	return dir
}

func mount(t *testing.T, source, kind string, flags uintptr, options string) string {
	t.Helper()
	if os.Getenv(testEnv) == "" {
		t.Fatal("this process has no mount namespace of its own: use mounttest.Run")
	}

	dir := t.TempDir()
	err := syscall.Mount(source, dir, kind, flags, options)
	if errors.Is(err, fs.ErrPermission) {
		t.Skip("needs to mount in a user namespace:", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// Fill uses up a Disk except for some bytes, and returns a function that frees the space again.
func Fill(t *testing.T, disk string, leave int64) (free func()) {
	t.Helper()
	var stat syscall.Statfs_t
	if err := syscall.Statfs(disk, &stat); err != nil {
		t.Fatal(err)
	}

	filler := filepath.Join(disk, "filler")
	available := int64(stat.Bavail) * stat.Bsize
	if err := os.WriteFile(filler, make([]byte, available-leave), 0o600); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := os.Remove(filler); err != nil {
			t.Fatal(err)
		}
	}
}
