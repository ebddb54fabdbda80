package cli

import (
	"fmt"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/testutil/charttest"
)

// BenchmarkStart compares the median startup times of zae and helm. Runs alternate so that load affects both equally.
func BenchmarkStart(b *testing.B) {
	zae, helm := charttest.Programs(b, "../..")
	for _, args := range [][]string{{"--help"}, {"version"}} {
		b.Run(args[0], func(b *testing.B) {
			var ours, helms []time.Duration
			for b.Loop() {
				ours = append(ours, charttest.Timed(b, "", zae, args[0]))
				helms = append(helms, charttest.Timed(b, "", helm, args[0]))
			}
			b.ReportMetric(float64(charttest.Median(ours).Microseconds())/1000, "ms-zae")
			b.ReportMetric(float64(charttest.Median(helms).Microseconds())/1000, "ms-helm")
			b.ReportMetric(float64(charttest.Median(ours))/float64(charttest.Median(helms)), "ratio")
		})
	}
}

// BenchmarkComplete measures completion with 500 addons and with an unresponsive server.
func BenchmarkComplete(b *testing.B) {
	zae, _ := charttest.Programs(b, "../..")
	p := newFakePortal()
	defer p.close()
	for i := range 500 {
		name := fmt.Sprintf("addon-%03d", i)
		p.addons[name] = &fakeAddon{AddonChart: apitype.AddonChart{
			Name: name, Chart: apitype.Chart{Ref: "oci://ghcr.io/example/charts/example", Version: "1.2.0"}, Phase: v1alpha1.PhaseReady,
		}}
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
