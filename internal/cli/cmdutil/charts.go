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
	flags.StringSliceVar(loopback, "allow-loopback-registry", nil, "development only: `HOST:PORT` of a registry on a loopback address, over plain http")
}

func (a *App) ChartVersions(ctx context.Context, ref string, loopback []string) ([]string, error) {
	f, err := chart.NewFetcher(chart.FetcherOptions{AllowLoopback: loopback})
	if err != nil {
		return nil, UsageError(fault.New(fault.Usage, "%s", err).WithHint("see --allow-loopback-registry"))
	}
	defer func() { _ = f.Close() }() // ends what is under way; there is nothing to lose
	return f.Versions(ctx, ref)
}

// minRenderMemory is what a render worker needs for itself and an ordinary chart.
const minRenderMemory = 64 << 20

// NewWorkers makes the pool of processes that charts are rendered in.
func (a *App) NewWorkers(memory string, n int) (*worker.Pool, error) {
	size, err := resource.ParseQuantity(memory)
	if err != nil || size.Value() < minRenderMemory {
		return nil, fault.New(fault.Usage, "--render-memory is not a size such as 384Mi, of at least 64Mi")
	}
	if n < 1 {
		return nil, fault.New(fault.Usage, "--render-workers is not a number from 1")
	}
	limits := a.Timing.Render
	limits.Memory = size.Value()
	return worker.NewPool(worker.Options{Max: n, Limits: limits})
}
