package worker

import (
	"fmt"
	"sync/atomic"
	"time"
)

// Limits are the resource limits of one job. Zero fields use the defaults.
type Limits struct {
	// CPU limits CPU time.
	CPU time.Duration
	// Wall limits elapsed time. The default is generous because valid charts are also slow on a busy machine.
	Wall time.Duration
	// Memory limits the whole process, including cached charts, in bytes.
	Memory int64
}

// The defaults of Limits.
const (
	DefaultCPU    = 3 * time.Second
	DefaultWall   = 30 * time.Second
	DefaultMemory = 384 << 20
)

// maxStack stops runaway recursion. The nesting limits of Helm and text/template need far less.
const maxStack = 128 << 20

func (l Limits) withDefaults() Limits {
	if l.CPU <= 0 {
		l.CPU = DefaultCPU
	}
	if l.Wall <= 0 {
		l.Wall = DefaultWall
	}
	if l.Memory <= 0 {
		l.Memory = DefaultMemory
	}
	return l
}

// Multipliers of the CPU limit.
const (
	// traceFactor is for a chart with random calls, which is rendered once for each call.
	traceFactor = 4
	// privateKeyFactor is for a chart that calls genPrivateKey. The search for an RSA key takes a random time, so only
	// the limit on elapsed time applies in effect.
	privateKeyFactor = int64(DefaultWall / DefaultCPU)
)

// budget is the CPU time of one job, as measured by cpuTime. The watchdog reads it while the job runs.
type budget struct {
	start, limit time.Duration
	factor       atomic.Int64
}

func newBudget(limit time.Duration) *budget { return &budget{start: cpuTime(), limit: limit} }

func (b *budget) extend(factor int64) { b.factor.Store(max(factor, b.factor.Load())) }

func (b *budget) deadline() time.Duration {
	return b.start + time.Duration(max(1, b.factor.Load()))*b.limit
}

func (b *budget) halfway() time.Duration { return (b.start + b.deadline()) / 2 }

// Exit codes of a worker that stops itself.
const (
	exitCPU    = 81
	exitMemory = 82
	exitWire   = 83
)

// Overrun reports that a worker was stopped because a chart exceeded a limit.
type Overrun struct {
	// Message is the message for users.
	Message string
	// Limit states the limit on CPU time or memory, if one of them was exceeded.
	Limit string
	// Cause is one of OverrunCauses.
	Cause string
	// Retryable means that a retry may succeed, because the cause may be an overloaded machine, not the chart.
	Retryable bool

	retryFresh bool // something other than this job may have killed the process
}

// OverrunCauses lists the causes of an Overrun, for use as metric labels.
var OverrunCauses = []string{causeTime, causeProcessor, causeMemory, causeRecursion, causeCrash, causeKilled}

const (
	causeTime      = "time"
	causeProcessor = "processor"
	causeMemory    = "memory"
	causeRecursion = "recursion"
	causeCrash     = "crash"
	causeKilled    = "killed"
)

// Error implements error.
func (o *Overrun) Error() string { return o.Message }

// WithLimit returns the message and the limit.
func (o *Overrun) WithLimit() string {
	if o.Limit == "" {
		return o.Message
	}
	return o.Message + ": " + o.Limit
}

// describe states the limit that an overrun with the cause has exceeded, or returns "".
func (l Limits) describe(cause string) string {
	switch cause {
	case causeProcessor:
		return fmt.Sprintf("the limit is %s, or longer for a chart with random functions", l.CPU)
	case causeMemory:
		return fmt.Sprintf("the limit is %d MiB", l.Memory>>20)
	}
	return ""
}
