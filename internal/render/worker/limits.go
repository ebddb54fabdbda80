package worker

import "time"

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

// Exit codes of a worker that stops itself.
const (
	exitCPU    = 81
	exitMemory = 82
	exitWire   = 83
)
