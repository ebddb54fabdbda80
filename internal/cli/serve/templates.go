package serve

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	templatecmd "zaentrum.io/zae/internal/cli/template"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/operator/template"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/telemetry"
)

type templatesOptions struct {
	template.Options
	webhookAddr, webhookURL string
}

func templatesController(flags *pflag.FlagSet) runController {
	t := &templatesOptions{}
	flags.StringSliceVar(&t.TemplateNamespaces, "template-namespace", nil, "`NAMESPACES` whose instances are reconciled (default: --leader-elect-namespace)")
	flags.StringVar(&t.webhookAddr, "webhook-addr", ":9443", "`ADDRESS` for the strict sync webhook; 0 to disable")
	flags.StringVar(&t.webhookURL, "webhook-url", "", "https `URL` of the webhook, to serve it from outside the cluster")
	flags.DurationVar(&t.GracePeriod, "prune-grace-period", time.Minute, "wait this `DURATION` before pruning data, such as a Namespace or PVC")
	flags.DurationVar(&t.BrakeWindow, "prune-brake-window", 10*time.Minute, "count deletions toward the mass-deletion brake for this `DURATION`")
	templatecmd.RegisterLimits(flags, &t.Renderer.Limits)
	return t.run
}

// complete validates the flags and copies the options that all controllers share.
func (t *templatesOptions) complete(o *operatorOptions) error {
	t.Options.Options, t.Workers = o.Options, o.workers
	t.Namespace = cmp.Or(append([]string{o.LeaderElectionNamespace, o.app.Env("POD_NAMESPACE")}, t.TemplateNamespaces...)...)
	switch {
	case len(o.Namespaces) > 0:
		return fault.New(fault.Usage, "--watch-namespace does not apply to --controllers=templates").
			WithHint("pass --template-namespace")
	case t.Namespace == "":
		return fault.New(fault.Usage, "the template controller needs a namespace").
			WithHint("pass --template-namespace or --leader-elect-namespace")
	case t.GracePeriod < 0 || t.BrakeWindow < 0:
		return fault.New(fault.Usage, "--prune-grace-period and --prune-brake-window cannot be negative")
	case o.renderWorkers < 1:
		return fault.New(fault.Usage, "--render-workers must be at least 1")
	}

	for _, namespace := range append([]string{t.Namespace}, t.TemplateNamespaces...) {
		if len(content.IsDNS1123Label(namespace)) > 0 {
			return fault.New(fault.Usage, "invalid namespace %q", namespace)
		}
	}

	if t.webhookURL == "" {
		if o.app.Env("KUBERNETES_SERVICE_HOST") == "" { // outside a cluster, no Service routes to this process
			t.webhookAddr = "0"
		}
		return nil
	}

	u, err := url.Parse(t.webhookURL)
	if err != nil || u.Scheme != "https" || u.Hostname() == "" || u.User != nil || u.RawQuery+u.Fragment != "" {
		return fault.New(fault.Usage, "--webhook-url must have the form https://HOST:PORT")
	}
	t.WebhookURL = u
	return nil
}

func (t *templatesOptions) run(ctx context.Context, o *operatorOptions) error {
	if err := t.complete(o); err != nil {
		return err
	}
	fetcher, stop, err := o.newFetcher(ctx)
	if err != nil {
		return err
	}
	defer stop()
	pool, err := worker.NewPool(worker.Options{Max: o.renderWorkers, Limits: t.Renderer.Limits.Worker()})
	if err != nil {
		return err
	}
	defer func() { _ = pool.Close() }()
	t.Renderer.Workers, t.Renderer.Charts = pool, fetcher
	t.Telemetry = telemetry.NewTemplates(fetcher.Stats, pool.Stats)
	if err := metrics.Registry.Register(t.Telemetry); err != nil {
		return err
	}
	if t.webhookAddr != "0" {
		if t.Webhook, err = new(net.ListenConfig).Listen(ctx, "tcp", t.webhookAddr); err != nil {
			return fault.New(fault.Usage, "--webhook-addr: %s", err)
		}
		defer func() { _ = t.Webhook.Close() }()
	}
	return template.Run(ctx, t.Options)
}
