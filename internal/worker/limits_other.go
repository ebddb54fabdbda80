//go:build !unix

package worker

import (
	"os/exec"
	"time"
)

// On other systems only the memory watchdog and the pool's timeout limit a worker.

func confine(int64) {}

func apart(*exec.Cmd) {}

func processorTime() time.Duration { return 0 }

func peak() int64 { return 0 }
