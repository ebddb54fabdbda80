package cmdutil

import (
	"context"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/worker"
)

// RegisterLoopback adds --allow-loopback-registry.
func RegisterLoopback(flags *pflag.FlagSet, loopback *[]string) {
	flags.StringSliceVar(loopback, "allow-loopback-registry", nil, "allow plain HTTP to the loopback registry at `HOST:PORT` (development only)")
}

// RegisterRegistryConfig adds --registry-config.
func RegisterRegistryConfig(flags *pflag.FlagSet, path *string) {
	flags.StringVar(path, "registry-config", "", "read OCI registry credentials from `FILE`, a Docker config.json (default: pull anonymously)")
}

// RegisterAllowRules adds --allow-rule.
func RegisterAllowRules(flags *pflag.FlagSet, rules *guard.AllowList) {
	flags.Var(rules, "allow-rule", "downgrade the guardrail `ID` to a warning; only some support this (repeatable)")
}

// NewFetcher creates a chart fetcher from flag values. The caller must close it.
func NewFetcher(o chart.FetcherOptions) (*chart.Fetcher, error) {
	f, err := chart.NewFetcher(o)
	if err != nil {
		return nil, fault.New(fault.Usage, "%s", err).WithHint("see --registry-config and --allow-loopback-registry")
	}
	return f, nil
}

// ChartVersions lists a chart's versions anonymously, newest first.
func ChartVersions(ctx context.Context, ref string, loopback []string) (versions []string, truncated bool, err error) {
	f, err := NewFetcher(chart.FetcherOptions{AllowLoopback: loopback})
	if err != nil {
		return nil, false, err
	}
	defer func() { _ = f.Close() }()
	return f.ListVersions(ctx, ref)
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
