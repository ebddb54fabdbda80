package nodetest

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// TestAddonBackup_Benchmark reports how long 1 GiB in 10,000 files takes through zae and with restic alone. It asserts only
// that the data returns. BENCH=short omits restic alone and the restore of a removed addon, to compare two values of ZAE_BIN.
func TestAddonBackup_Benchmark(t *testing.T) {
	if os.Getenv("BENCH") == "" {
		t.Skip("a benchmark: run make test-node RUN=AddonBackup_Benchmark BENCH=1")
	}
	b := withBackups(newNode(t), t.TempDir())
	b.run(0, "addon add webdav --yes --wait")
	volume := func() string { return filepath.Join(b.Node.Dir, "volumes", b.get("pvc/webdav", ".spec.volumeName")) }
	const files = 10000
	random, data := rand.NewChaCha8([32]byte{}), make([]byte, 1<<30/files)
	for i := range files {
		dir := filepath.Join(volume(), strconv.Itoa(i%100))
		_, _ = random.Read(data) // never fails
		b.must(os.MkdirAll(dir, 0o755))
		b.must(os.WriteFile(filepath.Join(dir, strconv.Itoa(i)), data, 0o644))
	}
	measure := func(work func()) float64 {
		start := time.Now()
		work()
		return time.Since(start).Seconds()
	}
	if os.Getenv("BENCH") == "short" {
		b.runRestic("init")
		b.runTask("action: List", "") // pulls the images
		syscall.Sync()
		for _, action := range []string{"Backup", "Backup", "Restore", "Restore", "Restore"} {
			var status taskStatus
			total := measure(func() { status = b.runTask("addon: webdav, confirmed: true, action: "+action, "") })
			t.Logf("%s: %.1f s, stopped for %d s", action, total, status.DowntimeSeconds)
			b.waitPhase("webdav", "Ready")
		}
		return
	}
	alone := []string{"--repo", repository + "-alone", "--quiet"}
	b.runRestic(append(alone, "init")...)
	resticBackup := measure(func() { b.runRestic(append(alone, "backup", volume())...) })
	t.Logf("restic alone: %.1f s without changes, of which %.1f s to open the repository",
		measure(func() { b.runRestic(append(alone, "backup", volume())...) }),
		measure(func() { b.runRestic(append(alone, "cat", "config", "--no-lock")...) }))
	resticRestore := measure(func() { b.runRestic(append(alone, "restore", "latest", "--verify", "--target", t.TempDir())...) })

	b.runRestic("init")
	b.runTask("action: List", "") // pulls the images
	emptyJob := measure(func() {
		for _, name := range []string{"a", "b", "c"} {
			b.kubectl("create", "job", name, "-n", "default", "--image", b.Image("busybox:1"), "--", "true")
			b.kubectl("wait", "job/"+name, "-n", "default", "--for=condition=Complete", "--timeout=2m")
		}
	}) / 3
	countJobs := func() int {
		return len(strings.Fields(b.kubectl("get", "events", "-o", "name", "--field-selector=involvedObject.kind=Job,reason=SuccessfulCreate")))
	}
	compare := func(spec string, alone float64) {
		before := countJobs()
		total := measure(func() { b.runTask(spec, "") })
		jobs := countJobs() - before
		t.Logf("{%s}: %.1f s with %d Jobs; restic alone: %.1f s; without %.1f s for each Job: %.2fx", spec, total, jobs, alone, emptyJob, (total-float64(jobs)*emptyJob)/alone)
	}
	compare("action: Backup, addon: webdav", resticBackup)
	b.waitPhase("webdav", "Ready")
	var second taskStatus
	unchanged := measure(func() { second = b.runTask("action: Backup, addon: webdav", "") })
	t.Logf("a backup without changes: %.1f s, or %.1f empty Jobs", unchanged, unchanged/emptyJob)
	b.waitPhase("webdav", "Ready")
	t.Logf("a restore stopped the addon for %d s", b.runTask("action: Restore, addon: webdav, confirmed: true", "").DowntimeSeconds)
	b.waitPhase("webdav", "Ready")
	b.run(0, "addon remove webdav --yes")
	wait.For(b, "the PVC is deleted", func() error { return wait.Equal(b.get("pvc/webdav", ".metadata.name"), "") })
	compare("action: Restore, addon: webdav, confirmed: true", resticRestore)
	if restored, _ := filepath.Glob(filepath.Join(volume(), "*", "*")); len(restored) != files {
		t.Errorf("%d files were restored, want %d: %s", len(restored), files, strings.Join(restored[:min(len(restored), 5)], " "))
	}
	t.Logf("the addon was stopped for %d s during the second backup", second.DowntimeSeconds)
}
