package apply

import (
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/health"
	"zaentrum.io/zae/internal/engine/decorate"
	"zaentrum.io/zae/internal/manifest"
)

// Aliases for types that have moved.
type (
	Health = health.Status
	State  = health.State
	Marks  = decorate.Options
)

// Aliases for constants that have moved.
const (
	Ready      = health.Ready
	Installing = health.Installing
	Degraded   = health.Degraded
)

// Aliases for functions that have moved.
var (
	Decorate   = decorate.Objects
	SlimPod    = health.SlimPod
	PodChanged = health.PodChanged
)

// Remembered is replaced by Engine.Health.
func Remembered(runs []v1alpha1.JobRun, _ func(string) bool) []v1alpha1.JobRun {
	return health.FinishedRuns(runs)
}

// Health is replaced by Engine.Health.
func (c *Cluster) Health(o Owner, live manifest.Set, runs []v1alpha1.JobRun) Health {
	return health.Assess(live, c.Pods(o), runs, time.Now())
}
