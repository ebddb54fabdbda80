package serve

import (
	"time"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/catalog"
	"zaentrum.io/zae/internal/portal/health"
)

func registerHealth(flags *pflag.FlagSet, c *health.Config) {
	c.PinnedAt, _ = time.Parse(time.DateOnly, catalog.PinnedOn) // a constant
	flags.StringVar(&c.ServicesNamespace, "monitor-services", "", "report it if the services controller in `NAMESPACE` is down")
	flags.BoolVar(&c.Templates, "monitor-templates", false, "report it if the template controller is down")
	flags.BoolVar(&c.Certificates, "monitor-certificates", false, "report certificates that cert-manager has not renewed")
	flags.BoolVar(&c.Address, "monitor-address", false, "report it if the public origin stops answering")
	flags.Func("monitor-ingress-ip", "`IP` to which --monitor-address connects, instead of the address in DNS", func(ip string) error {
		return c.IngressIP.UnmarshalText([]byte(ip))
	})
	flags.BoolVar(&c.BackupsOff, "backups-off", false, "warn in the preview of a new addon that the operator has no backup repository")
	flags.BoolVar(&c.DatabaseBackedUp, "database-backed-up", false, "do not report that the service with zae's database has no backup")
	flags.StringVar(&c.SecretDir, "notification-dir", "", "`DIRECTORY` with a URL in the file webhook, slack or ntfy, and optionally in heartbeat")
	flags.DurationVar(&c.Delay, "notification-delay", health.DefaultDelay, "`DURATION` that a problem lasts before it is sent")
}
