package cli

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/charttest"
)

// BenchmarkStart compares the median startup times of zae and helm. Runs alternate so that load affects both equally.
// On a busy machine, compare CPU time.
func BenchmarkStart(b *testing.B) {
	zae, helm := charttest.Programs(b, "../..")
	for _, arg := range []string{"--help", "version"} {
		b.Run(arg, func(b *testing.B) {
			var wall, cpu [2][]time.Duration
			for b.Loop() {
				for i, program := range []string{zae, helm} {
					cmd, start := exec.Command(program, arg), time.Now()
					if err := cmd.Run(); err != nil {
						b.Fatal(err)
					}
					wall[i] = append(wall[i], time.Since(start))
					cpu[i] = append(cpu[i], cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
				}
			}
			for prefix, times := range map[string][2][]time.Duration{"": wall, "cpu-": cpu} {
				ours, helms := charttest.Median(times[0]).Seconds(), charttest.Median(times[1]).Seconds()
				b.ReportMetric(ours*1000, prefix+"ms-zae")
				b.ReportMetric(helms*1000, prefix+"ms-helm")
				b.ReportMetric(ours/helms, prefix+"ratio")
			}
		})
	}
}

// BenchmarkPlan compares the median CPU times of zae addon plan, including its worker, and helm template. Runs alternate.
// ZAE_BIN and ZAE_HELM are the programs, and ZAE_BENCH_CHART is a chart directory or a glob of them.
func BenchmarkPlan(b *testing.B) {
	zae := os.Getenv("ZAE_BIN")
	helm := os.Getenv("ZAE_HELM")
	if zae == "" || helm == "" {
		b.Skip("set ZAE_BIN and ZAE_HELM")
	}
	charts, err := filepath.Glob(cmp.Or(os.Getenv("ZAE_BENCH_CHART"), "../../examples/tiny"))
	if err != nil || len(charts) == 0 {
		b.Fatalf("ZAE_BENCH_CHART matches no chart: %v", err)
	}
	b.Setenv("GOGC", "") // measure both programs with their defaults

	for _, dir := range charts {
		b.Run(filepath.Base(dir), func(b *testing.B) {
			var plans, templates []time.Duration
			for b.Loop() {
				plans = append(plans, cpuTimeOf(b, zae, "addon", "plan", dir))
				templates = append(templates, cpuTimeOf(b, helm, "template", dir))
			}

			plan := charttest.Median(plans).Seconds()
			template := charttest.Median(templates).Seconds()
			b.ReportMetric(plan*1000, "cpu-ms-zae")
			b.ReportMetric(template*1000, "cpu-ms-helm")
			b.ReportMetric(plan/template, "cpu-ratio")
		})
	}
}

// cpuTimeOf runs a program. On Unix, the result includes the children that it waited for.
func cpuTimeOf(b *testing.B, program string, args ...string) time.Duration {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), program, args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// BenchmarkComplete measures completion with 500 addons and with an unresponsive server.
func BenchmarkComplete(b *testing.B) {
	zae, _ := charttest.Programs(b, "../..")
	p := newFakePortal()
	defer p.close()
	for i := range 500 {
		name := fmt.Sprintf("addon-%03d", i)
		p.addons[name] = &fakeAddon{
			Name: name, Chart: apitype.Chart{Ref: "oci://ghcr.io/example/charts/example", Version: "1.2.0"}, Phase: v1alpha1.PhaseReady,
		}
	}
	for what, mode := range map[string]string{"500-addons": "", "no-answer": "hang"} {
		b.Run(what, func(b *testing.B) {
			p.mode = mode
			for k, v := range map[string]string{"ZAE_URL": p.srv.URL, "ZAE_TOKEN": fakeToken, "XDG_CONFIG_HOME": b.TempDir()} {
				b.Setenv(k, v)
			}
			var took []time.Duration
			for b.Loop() {
				took = append(took, charttest.Timed(b, "", zae, "__complete", "addon", "status", ""))
			}
			b.ReportMetric(float64(charttest.Median(took).Microseconds())/1000, "ms")
		})
	}
}
