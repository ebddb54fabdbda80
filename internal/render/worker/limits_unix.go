//go:build unix

package worker

import (
	"math"
	"os"
	"os/exec"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"zaentrum.io/zae/internal/base/lazy"
)

// setRlimits disables core dumps and file writes and limits open files and memory. The kernel's memory limit catches
// allocations that are too fast for the watchdog.
func setRlimits(memory int64) {
	set := func(resource int, n uint64) {
		_ = unix.Setrlimit(resource, &unix.Rlimit{Cur: n, Max: n}) // best effort: the watchdog still applies
	}
	set(unix.RLIMIT_CORE, 0)
	set(unix.RLIMIT_FSIZE, 0)
	set(unix.RLIMIT_NOFILE, 16)
	if !raceDetector { // the race detector needs extra shadow memory
		// Leave room for runtime overhead.
		set(unix.RLIMIT_DATA, uint64(min(memory, math.MaxInt64/2))+192<<20)
	}
}

// setProcessGroup starts the worker in its own process group so that Ctrl-C reaches only the parent.
func setProcessGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

func cpuTime() time.Duration {
	var u unix.Rusage
	if unix.Getrusage(unix.RUSAGE_SELF, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

var peakLine = lazy.Regexp(`(?m)^VmHWM:\s*([0-9]+) kB$`)

// peakMemory returns the peak resident memory, or 0 if unknown. getrusage is unsuitable because it inherits the parent's
// peak.
func peakMemory() int64 {
	text, err := os.ReadFile("/proc/self/status")
	if err != nil {
		return 0
	}
	m := peakLine().FindSubmatch(text)
	if m == nil {
		return 0
	}
	n, _ := strconv.ParseInt(string(m[1]), 10, 64)
	return n << 10
}
