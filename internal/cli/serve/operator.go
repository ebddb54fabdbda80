package serve

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon"
	"zaentrum.io/zae/internal/telemetry"
)

// NewOperator returns the zae serve-operator command.
func NewOperator(a *cmdutil.App) *cobra.Command {
	var (
		kubeconfig, cacheDir, cacheSize string
		renderMemory                    string
		renderWorkers                   int
		proxy, traces, registryConfig   string
		loopback                        []string
		o                               addon.Options
	)
	cmd := &cobra.Command{
		Use:   "serve-operator",
		Short: "run the addon operator",
		Long: `Run the operator that reconciles ZaentrumAddon resources. It pulls and renders each chart, checks
the guardrails and writes a plan. Unless the addon is suspended, it applies the plan and corrects
drift. With several replicas, only the leader is active.`,
		Example: `  zae serve-operator --watch-namespace zaentrum --cache-dir /var/cache/zae`,
		Args:    cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error {
			config, err := clusterConfig(a, kubeconfig)
			if err != nil {
				return err
			}
			if config == nil {
				return fault.New(fault.Usage, "no cluster is configured").
					WithHint("pass --kubeconfig, set KUBECONFIG or run inside a cluster")
			}
			if o.Namespaces, err = watchNamespaces(o); err != nil {
				return err
			}
			size, err := resource.ParseQuantity(cacheSize)
			if err != nil || size.Value() <= 0 {
				return fault.New(fault.Usage, "--cache-size must be a size such as 512Mi")
			}
			if cacheDir == "" {
				if cacheDir, err = a.Process.CacheDir(); err != nil {
					return fault.New(fault.Usage, "cannot find the cache directory: %s", err).WithHint("pass --cache-dir")
				}
				cacheDir = filepath.Join(cacheDir, "zae", "charts")
			}
			o.Log = newLogger(a)
			for _, registry := range loopback {
				o.Log.Warn("development only: allowing plain HTTP to a loopback registry", "registry", registry)
			}
			guard := operator.NewAPIServerGuard(ctx, config, a.Env("KUBERNETES_SERVICE_HOST"), o.Log)
			defer startGuard(ctx, guard)()
			fetcher, err := chart.NewFetcher(chart.FetcherOptions{
				CacheDir: cacheDir, CacheBytes: size.Value(), AllowLoopback: loopback,
				Deny: guard.Deny, Proxy: proxy, RegistryConfig: registryConfig,
			})
			if err != nil {
				return fault.New(fault.Usage, "%s", err).WithHint("see --cache-dir, --fetch-proxy, --registry-config and --allow-loopback-registry")
			}
			defer func() { _ = fetcher.Close() }()
			pool, err := a.NewWorkers(renderMemory, renderWorkers)
			if err != nil {
				return err
			}
			defer func() { _ = pool.Close() }()
			tracing, err := newTracing(ctx, a, traces, "zae-operator", o.Log)
			if err != nil {
				return err
			}
			defer tracing.Close()
			o.Telemetry, err = telemetry.NewOperator(telemetry.OperatorOptions{
				Registerer: metrics.Registry, Tracing: tracing, Chart: fetcher.Stats, Worker: pool.Stats,
			})
			if err != nil {
				return err
			}
			o.Config, o.Fetcher, o.Worker = config, fetcher, pool
			return ignoreShutdown(ctx, addon.Run(ctx, o))
		}),
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&o.Namespaces, "watch-namespace", nil, "`NAMESPACES` to watch, each with its own lease (default: all, with one lease)")
	flags.StringVar(&kubeconfig, "kubeconfig", "", "kubeconfig `FILE` (default: KUBECONFIG or the in-cluster config)")
	flags.StringVar(&cacheDir, "cache-dir", "", "cache chart archives in `DIR` across restarts")
	flags.StringVar(&cacheSize, "cache-size", "512Mi", "maximum `SIZE` of the chart cache")
	flags.BoolVar(&o.LeaderElection, "leader-elect", true, "elect one active replica per namespace")
	flags.StringVar(&o.LeaderElectionNamespace, "leader-elect-namespace", "", "`NAMESPACE` of the lease when watching all namespaces")
	flags.StringVar(&o.MetricsAddr, "metrics-addr", ":8080", "`ADDRESS` for metrics; 0 to disable")
	flags.StringVar(&o.ProbeAddr, "probe-addr", ":8081", "`ADDRESS` for /healthz and /readyz; 0 to disable")
	flags.StringVar(&traces, "otlp-endpoint", "", tracesUsage)
	flags.DurationVar(&o.Resync, "resync", 5*time.Minute, "maximum `DURATION` between reconciles of an addon")
	flags.IntVar(&o.Workers, "workers", 8, "reconcile up to `N` addons concurrently per namespace")
	flags.IntVar(&renderWorkers, "render-workers", 2, "render up to `N` charts concurrently, each in its own process")
	flags.StringVar(&renderMemory, "render-memory", "384Mi", "maximum memory `SIZE` for rendering a chart")
	flags.StringVar(&proxy, "fetch-proxy", "", "proxy `URL` for chart pulls; the proxy must block cluster-internal addresses")
	cmdutil.RegisterLoopback(flags, &loopback)
	cmdutil.RegisterRegistryConfig(flags, &registryConfig)
	cmdutil.RegisterAllowRules(flags, &o.AllowRules)
	return cmd
}

// watchNamespaces validates the namespace flags and returns the namespaces without duplicates.
func watchNamespaces(o addon.Options) ([]string, error) {
	for _, namespace := range o.Namespaces {
		if msgs := content.IsDNS1123Label(namespace); len(msgs) > 0 {
			return nil, fault.New(fault.Usage, "--watch-namespace: invalid namespace %q", namespace)
		}
	}
	switch all := len(o.Namespaces) == 0; {
	case all && o.LeaderElection && o.LeaderElectionNamespace == "":
		return nil, fault.New(fault.Usage, "leader election needs a namespace").
			WithHint("pass --watch-namespace, --leader-elect-namespace or --leader-elect=false")
	case !all && o.LeaderElectionNamespace != "":
		return nil, fault.New(fault.Usage, "--leader-elect-namespace and --watch-namespace are mutually exclusive").
			WithHint("each watched namespace holds its own lease, so that only one operator manages it")
	}
	return slices.Compact(slices.Sorted(slices.Values(o.Namespaces))), nil
}

// apiServerRefresh is how often the API server's addresses are resolved.
const apiServerRefresh = 5 * time.Minute

// startGuard refreshes guard in the background until stop is called.
func startGuard(ctx context.Context, guard *operator.APIServerGuard) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { guard.Run(ctx, apiServerRefresh) })
	return func() {
		cancel()
		running.Wait()
	}
}
