package e2e

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// fill fills a file system and returns a function that frees the space.
func fill(t *testing.T, dir string) (free func()) {
	t.Helper()
	path := filepath.Join(dir, "filler")
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	_, err = io.Copy(f, io.LimitReader(zeros{}, 1<<30))
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("not full: %v", err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

// smallDisk mounts a tmpfs of a size such as 256k until the test ends, and returns its directory.
func smallDisk(t *testing.T, size string) string {
	t.Helper()
	dir := filepath.Join(bed.Dir, "disk-"+t.Name())
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "mode=0700,size="+size); err != nil {
		if errors.Is(err, syscall.EPERM) {
			t.Skip("mounting a tmpfs is not permitted")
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

func TestFault_FullDatabaseDisk(t *testing.T) {
	slow(t)
	dir := smallDisk(t, "8m")
	h := newHarnessWith(t, options{apiArgs: []string{"--database", filepath.Join(dir, "registry.db")}})
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.zae(0, "check")

	free := fill(t, dir)
	refused := h.zae(1, "addon", "restart", "example")
	h.Log(refused)
	h.checkOutput(refused, "error: the disk of zae's database is full", "hint: .*PVC zae-api-registry")
	for range 2 { // the first check's own write must not clear the failure
		h.checkOutput(h.zae(1, "check"), "failed +database +the disk of zae's database is full", "PVC zae-api-registry")
	}
	h.checkOutput(h.zae(0, "problem", "list"), "database-full/zae")
	h.zae(0, "addon", "status", "example")
	if ready := string(httpGet(h, h.URL+"/readyz", "")); !strings.HasSuffix(ready, "ok\n") || strings.Contains(ready, "full") {
		t.Errorf("the readiness probe reports %q", ready)
	}

	free()
	h.zae(0, "check")
	h.zae(0, "addon", "restart", "example")
}

// The chart cache is on a small tmpfs that fills up while the operator runs and stays full across restarts.
func TestFault_FullDisk(t *testing.T) {
	slow(t)
	own := serveFaultyRegistry(t)
	dir := smallDisk(t, "256k")
	// With leader election, each restart would wait for the lease to expire.
	h := newHarnessWith(t, options{operatorArgs: []string{"--leader-elect=false", "--resync", "2s", "--cache-dir", dir, "--allow-loopback-registry", own.Addr()}})
	digests := map[string]string{}
	apply := func(name string) {
		digests[name] = h.publishTo(own.Addr(), name, "1.0.0", "one")
		h.apply("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: " + name + "}\nspec: {chart: {ref: \"oci://" + own.Addr() + "/charts/" + name + "\", version: 1.0.0}}\n")
		h.waitPhase(name, "Ready")
	}
	pass := func() {
		t.Helper()
		passes := h.reconciles()
		wait.For(h, "a resync", func() error { return wait.AtLeast(h.reconciles(), passes+4) })
	}

	apply("before")
	free := fill(t, dir)
	apply("full")
	pass()
	h.waitPhase("before", "Ready")

	// A chart that did not fit on disk is served from memory while the registry is down.
	h.must(own.Kill())
	pass()
	h.waitPhase("full", "Ready")
	h.waitPhase("before", "Ready")
	h.must(own.Start())

	h.restart(h.Operator)
	pass()
	h.waitPhase("full", "Ready")
	h.waitPhase("before", "Ready")
	apply("after-restart")

	// A chart cached earlier survives a restart with the disk full and the registry down.
	h.must(own.Kill())
	h.restart(h.Operator)
	pass()
	h.waitPhase("before", "Ready")
	h.must(own.Start())

	// With free space, every chart is cached again. Wait for the files, since a reconcile count would not prove that.
	free()
	h.waitPhase("full", "Ready")
	h.restart(h.Operator)
	for name, digest := range digests {
		wait.For(h, "the chart of "+name+" is cached", func() error {
			_, err := os.Stat(filepath.Join(dir, "blobs", strings.TrimPrefix(digest, "sha256:")))
			return err
		})
	}
	h.must(own.Kill())
	h.restart(h.Operator)
	pass()
	for _, name := range []string{"before", "full", "after-restart"} {
		h.waitPhase(name, "Ready")
		if h.mark(name) != "one" {
			t.Errorf("%s: deployed mark = %q", name, h.mark(name))
		}
	}
}
