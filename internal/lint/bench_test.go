//go:build unix

package lint_test

import (
	"cmp"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/workertest"
)

// BenchmarkLintProcess compares zae addon lint with helm lint plus helm template. The runs are interleaved so that
// machine load affects both equally.
func BenchmarkLintProcess(b *testing.B) {
	zae, helm := charttest.Programs(b, "../..")
	const chart = examples + "example/1.2.0"
	values := chart + "/ci/values.yaml"
	var helms, ones, alls []time.Duration
	for b.Loop() {
		helms = append(helms, charttest.Timed(b, "", helm, "lint", chart, "-f", values)+charttest.Timed(b, "", helm, "template", "example", chart, "-f", values))
		ones = append(ones, charttest.Timed(b, "", zae, "addon", "lint", chart, "--max-renders", "1"))
		alls = append(alls, charttest.Timed(b, "", zae, "addon", "lint", chart))
	}
	b.ReportMetric(float64(charttest.Median(helms).Microseconds())/1000, "ms-helm")
	b.ReportMetric(float64(charttest.Median(ones).Microseconds())/1000, "ms-one-render")
	b.ReportMetric(float64(charttest.Median(alls).Microseconds())/1000, "ms-all")
	b.ReportMetric(float64(charttest.Median(ones))/float64(charttest.Median(helms)), "ratio-one-render")
	b.ReportMetric(float64(charttest.Median(alls))/float64(charttest.Median(helms)), "ratio-all")
}

// BenchmarkRenders measures an in-process lint with one render, and the cost of each further render.
func BenchmarkRenders(b *testing.B) {
	src := sourceOf(b, examples+"example/1.2.0")
	warm := sourceOf(b, examples+"tiny")
	var took [2]time.Duration
	renders := 0
	for b.Loop() {
		for i, limit := range []int{1, lint.DefaultMaxRenders} {
			// Use a new pool, because pools cache renders.
			pool := newPool(b)
			check(b, pool, warm, lint.Options{MaxRenders: 1}) // the worker's start is not measured
			start := time.Now()
			rep := check(b, pool, src, lint.Options{MaxRenders: limit})
			took[i] += time.Since(start)
			if limit > 1 {
				renders += rep.Renders - 1
			}
		}
	}
	b.ReportMetric(float64(took[0].Microseconds())/1000/float64(b.N), "ms-one-render")
	b.ReportMetric(float64((took[1]-took[0]).Microseconds())/1000/float64(renders), "ms-per-further-render")
}

// BenchmarkChart reports the CPU time of a default lint, including its worker. ZAE_BENCH_CHART is a chart directory or
// a glob of them. With -v, it also logs the findings.
func BenchmarkChart(b *testing.B) {
	dirs, err := filepath.Glob(cmp.Or(os.Getenv("ZAE_BENCH_CHART"), examples+"example/1.2.0"))
	if err != nil || len(dirs) == 0 {
		b.Fatalf("ZAE_BENCH_CHART matches no chart: %v", err)
	}
	for _, dir := range dirs {
		b.Run(filepath.Base(dir), func(b *testing.B) {
			var rep *report.Report
			start := cpuTime(b)
			for b.Loop() {
				pool, err := worker.NewPool(worker.Options{Max: 1, Limits: workertest.GenerousLimits()})
				if err != nil {
					b.Fatal(err)
				}
				rep = check(b, pool, sourceOf(b, dir), lint.Options{})
				if err := pool.Close(); err != nil { // a child's time counts once it has exited
					b.Fatal(err)
				}
			}
			b.ReportMetric((cpuTime(b)-start).Seconds()/float64(b.N), "cpu-s/op")
			b.ReportMetric(float64(rep.Renders), "renders")
			if testing.Verbose() {
				b.Log(rep.Space + "\n" + lines(rep))
			}
		})
	}
}

func cpuTime(b *testing.B) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		if err := syscall.Getrusage(who, &usage); err != nil {
			b.Fatal(err)
		}
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return total
}
