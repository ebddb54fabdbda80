package e2e

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"

	"zaentrum.io/zae/testbed"
)

// gcPercent trades memory for CPU, which limits the speed of these tests.
const gcPercent = 400

// reduceCPUUse tunes the Go runtime of the processes that the tests start, and the API server. The slow tier and the soak
// test run zae with its default runtime settings, and keep API Priority and Fairness.
func reduceCPUUse(options *testbed.Options) error {
	debug.SetGCPercent(gcPercent)
	options.ControlPlaneEnv = []string{fmt.Sprint("GOGC=", gcPercent)}
	options.APIServerArgs = []string{"--disabled-metrics=" + strings.Join(perRequestMetrics, ",")}
	soaking := os.Getenv("SOAK_MINUTES") != ""
	if allTiers() || soaking {
		return nil
	}
	options.APIServerArgs = append(options.APIServerArgs,
		"--enable-priority-and-fairness=false", "--max-requests-inflight=0", "--max-mutating-requests-inflight=0")
	if err := os.Setenv("GOGC", strconv.Itoa(gcPercent)); err != nil {
		return err
	}
	// Dozens of processes share the cores. If each may use all of them, its idle threads spin and wake each other.
	return os.Setenv("GOMAXPROCS", strconv.Itoa(max(runtime.GOMAXPROCS(0)/2, 1)))
}

// perRequestMetrics are the histograms that the API server updates in most requests. No test reads them.
var perRequestMetrics = []string{
	"apiserver_admission_controller_admission_duration_seconds",
	"apiserver_admission_step_admission_duration_seconds",
	"apiserver_admission_step_admission_duration_seconds_summary",
	"apiserver_request_duration_seconds",
	"apiserver_request_filter_duration_seconds",
	"apiserver_request_sli_duration_seconds",
	"apiserver_request_slo_duration_seconds",
	"etcd_request_duration_seconds",
}
