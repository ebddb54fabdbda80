//go:build !unix

package worker

import (
	"os/exec"
	"time"
)

// On other systems only the memory watchdog and the pool's timeout limit a worker.

func setRlimits(int64) {}

func setProcessGroup(*exec.Cmd) {}

func cpuTime() time.Duration { return 0 }

func peakMemory() int64 { return 0 }
