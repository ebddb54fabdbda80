package cmdutil

import (
	"context"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/worker"
)

func RegisterLoopback(flags *pflag.FlagSet, loopback *[]string) {
	flags.StringSliceVar(loopback, "allow-loopback-registry", nil, "allow plain HTTP to the loopback registry at `HOST:PORT` (development only)")
}

func (a *App) ChartVersions(ctx context.Context, ref string, loopback []string) ([]string, error) {
	f, err := chart.NewFetcher(chart.FetcherOptions{AllowLoopback: loopback})
	if err != nil {
		return nil, UsageError(fault.New(fault.Usage, "%s", err).WithHint("see --allow-loopback-registry"))
	}
	defer func() { _ = f.Close() }()
	return f.Versions(ctx, ref)
}

// minRenderMemory is enough for a worker and a typical chart.
const minRenderMemory = 64 << 20

// NewWorkers creates a pool of n render processes.
func (a *App) NewWorkers(memory string, n int) (*worker.Pool, error) {
	size, err := resource.ParseQuantity(memory)
	if err != nil || size.Value() < minRenderMemory {
		return nil, fault.New(fault.Usage, "--render-memory must be a size of at least 64Mi, such as 384Mi")
	}
	if n < 1 {
		return nil, fault.New(fault.Usage, "--render-workers must be at least 1")
	}
	limits := a.Timing.Render
	limits.Memory = size.Value()
	return worker.NewPool(worker.Options{Max: n, Limits: limits})
}
