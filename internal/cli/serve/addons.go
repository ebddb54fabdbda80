package serve

import (
	"context"

	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/operator/addon"
	"zaentrum.io/zae/internal/telemetry"
)

func addonsController(flags *pflag.FlagSet) runController {
	var c addon.Options
	cmdutil.RegisterAllowRules(flags, &c.AllowRules)
	return func(ctx context.Context, o *operatorOptions) (err error) {
		if o.Namespaces, err = watchNamespaces(o.Options); err != nil {
			return err
		}
		fetcher, stop, err := o.newFetcher(ctx)
		if err != nil {
			return err
		}
		defer stop()
		pool, err := o.app.NewWorkers(o.renderMemory, o.renderWorkers)
		if err != nil {
			return err
		}
		defer func() { _ = pool.Close() }()
		tracing, err := newTracing(ctx, o.app, o.traces, "zae-operator", o.Log)
		if err != nil {
			return err
		}
		defer tracing.Close()
		c.Telemetry, err = telemetry.NewOperator(telemetry.OperatorOptions{
			Registerer: metrics.Registry, Tracing: tracing, Chart: fetcher.Stats, Worker: pool.Stats,
		})
		if err != nil {
			return err
		}
		c.Options, c.Workers, c.Resync, c.Fetcher, c.Worker = o.Options, o.workers, o.resync, fetcher, pool
		return addon.Run(ctx, c)
	}
}
