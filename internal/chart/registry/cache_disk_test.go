//go:build linux

package registry

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/chart"
)

// smallDisk mounts an empty 64 KiB file system.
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

func TestCache_FullDiskOverflowsToMemory(t *testing.T) {
	dir := smallDisk(t)
	open := func() *diskStore {
		t.Helper()
		d, err := newDiskStore(dir, 1<<20, time.Now)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	kept, late := bytes.Repeat([]byte{'a'}, 10), bytes.Repeat([]byte{'b'}, 5000)
	d := open()
	d.putBlob(chart.DigestOf(kept), kept)
	d.putRecords("kept", []record{{Archive: chart.DigestOf(kept)}})
	filler := filepath.Join(dir, "filler")
	if err := os.WriteFile(filler, make([]byte, 1<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("not full: %v", err)
	}
	recs := []record{{Archive: chart.DigestOf(late)}}
	d.putBlob(chart.DigestOf(late), late)
	d.putRecords("late", recs)
	if got, ok := d.getBlob(chart.DigestOf(late)); !ok || !bytes.Equal(got, late) {
		t.Error("the archive did not overflow to memory")
	}
	if diff := cmp.Diff(recs, d.getRecords("late")); diff != "" {
		t.Error(diff)
	}
	d = open() // as after a restart
	if _, ok := d.getBlob(chart.DigestOf(kept)); !ok || len(d.getRecords("kept")) != 1 {
		t.Error("the archive on disk was lost")
	}
	d.putBlob(chart.DigestOf(late), late)
	d.putRecords("late", recs)
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	// Once there is space, reading an entry moves it to disk.
	_, _ = d.getBlob(chart.DigestOf(late))
	_ = d.getRecords("late")
	d = open()
	if _, ok := d.getBlob(chart.DigestOf(late)); !ok || len(d.getRecords("late")) != 1 {
		t.Error("the entries were not moved to disk")
	}
}
