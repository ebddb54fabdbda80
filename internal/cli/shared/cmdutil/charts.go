package cmdutil

import (
	"context"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/render/worker"
)

// RegisterLoopback adds --allow-loopback-registry.
func RegisterLoopback(flags *pflag.FlagSet, loopback *[]string) {
	flags.StringSliceVar(loopback, "allow-loopback-registry", nil, "allow plain HTTP to the loopback registry at `HOST:PORT` (development only)")
}

// RegisterRegistryConfig adds --registry-config.
func RegisterRegistryConfig(flags *pflag.FlagSet, path *string) {
	flags.StringVar(path, "registry-config", "", "read OCI registry credentials from `FILE`, a Docker config.json (default: none for a server, otherwise your Helm or Docker login)")
}

// RegisterAllowRules adds --allow-rule.
func RegisterAllowRules(flags *pflag.FlagSet, rules *guard.AllowList) {
	flags.Var(rules, "allow-rule", "downgrade the guardrail `ID` to a warning; only some support this (repeatable)")
}

// RegisterFetchProxy adds a server's proxy flags. The credentials come from the environment, so that a Secret can hold them.
func RegisterFetchProxy(flags *pflag.FlagSet, o *registry.ProxyOptions) {
	flags.StringVar(&o.URL, "fetch-proxy", "", "proxy `URL` for registry requests; the proxy must block cluster-internal addresses")
	flags.StringSliceVar(&o.Direct, "fetch-no-proxy", nil, "`HOSTS` that bypass --fetch-proxy, in the syntax of NO_PROXY")
	o.Username, o.Password = os.Getenv("ZAE_PROXY_USERNAME"), os.Getenv("ZAE_PROXY_PASSWORD")
}

// NewFetcher creates a chart fetcher for a local command, with the user's proxy and registry login. The caller must close it.
func NewFetcher(o registry.FetcherOptions) (*registry.Fetcher, error) {
	o.UserLogin = true
	return NewAnonymousFetcher(o)
}

// NewAnonymousFetcher is like NewFetcher, without the user's registry login.
func NewAnonymousFetcher(o registry.FetcherOptions) (*registry.Fetcher, error) {
	o.Proxy.FromEnvironment = true
	f, err := registry.NewFetcher(o)
	if err != nil {
		return nil, fault.New(fault.Usage, "%s", err).WithHint("see --registry-config and --allow-loopback-registry")
	}
	return f, nil
}

// ChartVersions lists a chart's versions, newest first.
func ChartVersions(ctx context.Context, ref string, loopback []string) (versions []string, truncated bool, err error) {
	f, err := NewFetcher(registry.FetcherOptions{AllowLoopback: loopback})
	if err != nil {
		return nil, false, err
	}
	defer func() { _ = f.Close() }()
	return f.ListVersions(ctx, ref)
}

// MinRenderMemory is enough for a worker and a typical chart.
const MinRenderMemory = 64 << 20

// NewWorkers creates a pool of n render processes.
func (a *App) NewWorkers(memory string, n int) (*worker.Pool, error) {
	size, err := resource.ParseQuantity(memory)
	if err != nil || size.Value() < MinRenderMemory {
		return nil, fault.New(fault.Usage, "--render-memory must be a size of at least 64Mi, such as 384Mi")
	}
	if n < 1 {
		return nil, fault.New(fault.Usage, "--render-workers must be at least 1")
	}
	limits := a.Timing.Render
	limits.Memory = size.Value()
	return worker.NewPool(worker.Options{Max: n, Limits: limits})
}

// IsChartDirectory reports whether dir has a Chart.yaml.
func IsChartDirectory(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "Chart.yaml"))
	return err == nil
}
