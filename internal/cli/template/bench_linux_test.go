package template

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/template"
)

// BenchmarkRender runs zae template render --recursive on the tutorial's templates, from files to YAML. It reports the
// CPU time and the sum of the peak memory of this process and its workers. Run one size at a time.
func BenchmarkRender(b *testing.B) {
	for _, tenants := range []int{100, 1000} {
		b.Run(fmt.Sprintf("%dx%d", tenants, 8*tenants), func(b *testing.B) {
			input := filepath.Join(b.TempDir(), "namespaces.yaml")
			write(b, input, tenantNamespaces(tenants, 8))
			a := cmdutil.NewApp(cmdutil.Process{Stdout: io.Discard, Stderr: io.Discard}, cmdutil.DefaultTiming)
			o := renderOptions{offlineFlags{files: fileFlags{example + "templates.yaml", input}}, true}
			start, peak := cpuSeconds(b), 0.0
			for b.Loop() {
				check(b, o.withRenderer(b.Context(), func(r template.Renderer) error {
					err := runRender(b.Context(), a, r, &o)
					peak = max(peak, peakMiB(b))
					if stats := r.Workers.Stats(); stats.Started != stats.Processes {
						b.Error("a worker has exited, so its memory is not counted")
					}
					return err
				}))
			}
			b.ReportMetric((cpuSeconds(b)-start)/float64(b.N), "cpu-s/op")
			b.ReportMetric(peak, "peak-MiB")
		})
	}
}

func cpuSeconds(b *testing.B) (total float64) {
	b.Helper()
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		check(b, syscall.Getrusage(who, &usage))
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Seconds()
	}
	return total
}

// peakMiB sums the peak resident memory of this process and its children. Shared pages count once per process.
func peakMiB(b *testing.B) (total float64) {
	b.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/status")
	check(b, err)
	for _, file := range files {
		status, _ := os.ReadFile(file)                                                 // unrelated processes may have exited
		if !strings.Contains(string(status), fmt.Sprintf("Pid:\t%d\n", os.Getpid())) { // matches Pid and PPid
			continue
		}
		_, line, _ := strings.Cut(string(status), "VmHWM:")
		var kib float64
		_, err := fmt.Sscan(line, &kib)
		check(b, err)
		total += kib / 1024
	}
	return total
}
