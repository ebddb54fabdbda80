package serve

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/operator/service"
	"zaentrum.io/zae/internal/operator/service/license"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/connection"
)

// servicesOptions holds the flags of the services controller.
type servicesOptions struct {
	service.Options
	catalog, upgrade, licenseKey, licenseSecret string
	checkConnections                            bool
}

func servicesController(flags *pflag.FlagSet) runController {
	s, marks := &servicesOptions{}, helmrelease.DefaultMarks()
	flags.StringVar(&s.catalog, "capability-catalog", "", "`FILE` that overrides catalog entries by id")
	flags.StringVar(&s.upgrade, "capability-upgrade", "pinned", "upgrade `POLICY` for owned operators: none, patch or pinned")
	flags.DurationVar(&s.AdoptionGrace, "capability-adoption-grace", 15*time.Minute, "wait this `DURATION` before replacing an adopted operator that has disappeared")
	flags.BoolVar(&s.Capabilities.IgnoreCustomResources, "ignore-custom-resources", false, "uninstall an unused operator even if its custom resources exist")
	flags.StringVar(&s.Capabilities.Marks.Manager, "provenance-manager", marks.Manager, "`VALUE` of the managed-by label on owned objects")
	flags.StringVar(&s.Capabilities.Marks.Prefix, "provenance-prefix", marks.Prefix, "`PREFIX` of the provenance annotation")
	flags.StringVar(&s.licenseKey, "license-public-key", "", "require a license, verified with the Ed25519 key in `FILE`")
	flags.StringVar(&s.licenseSecret, "license-secret", "zae-license", "`[NAMESPACE/]NAME` of the license Secret")
	flags.BoolVar(&s.checkConnections, "check-connections", true, "connect to datastores, to report failures and verify migrations")
	return s.run
}

func (s *servicesOptions) run(ctx context.Context, o *operatorOptions) error {
	s.Options.Options, s.Workers, s.Metrics = o.Options, o.workers, metrics.Registry
	if err := cmp.Or(s.validate(), s.loadCatalog(), s.loadLicenseKey()); err != nil {
		return err
	}
	fetcher, stop, err := o.newFetcher(ctx)
	if err != nil {
		return err
	}
	defer stop()
	s.Capabilities.Fetcher = fetcher
	if s.checkConnections {
		s.Dial = connection.GuardedDialer(o.fetch.Deny)
	}
	return service.Run(ctx, s.Options)
}

func (s *servicesOptions) validate() error {
	switch marks := s.Capabilities.Marks; {
	case s.AdoptionGrace < 0:
		return fault.New(fault.Usage, "--capability-adoption-grace must not be negative")
	case len(s.Namespaces) > 0:
		return fault.New(fault.Usage, "the services controller does not support --watch-namespace").
			WithHint("operators are shared by all namespaces, so the controller must see every service")
	case s.LeaderElection && s.LeaderElectionNamespace == "":
		return fault.New(fault.Usage, "leader election needs a namespace").
			WithHint("pass --leader-elect-namespace or --leader-elect=false")
	case marks.Manager == "" || len(content.IsLabelValue(marks.Manager)) > 0:
		return fault.New(fault.Usage, "--provenance-manager: %q is not a valid label value", marks.Manager)
	case len(content.IsDNS1123Subdomain(marks.Prefix)) > 0:
		return fault.New(fault.Usage, "--provenance-prefix: %q is not a DNS subdomain", marks.Prefix)
	}
	return nil
}

func (s *servicesOptions) loadCatalog() (err error) {
	if s.Capabilities.Upgrade, err = capability.ParseUpgradePolicy(s.upgrade); err != nil {
		return fault.New(fault.Usage, "--capability-upgrade: %s", err)
	}
	if s.Capabilities.Catalog, err = capability.LoadCatalog(s.catalog); err != nil {
		return fault.New(fault.Usage, "--capability-catalog: %s", err)
	}
	return nil
}

func (s *servicesOptions) loadLicenseKey() (err error) {
	if s.licenseKey == "" {
		return nil
	}
	if s.LicenseKey, err = license.LoadPublicKey(s.licenseKey); err != nil {
		return fault.New(fault.Usage, "--license-public-key: %s", err)
	}
	namespace, name, ok := strings.Cut(s.licenseSecret, "/")
	if !ok {
		namespace, name = s.LeaderElectionNamespace, s.licenseSecret
	}
	if len(content.IsDNS1123Label(namespace))+len(content.IsDNS1123Subdomain(name)) > 0 {
		return fault.New(fault.Usage, "--license-secret must be NAMESPACE/NAME, or a NAME in --leader-elect-namespace")
	}
	s.LicenseSecret = types.NamespacedName{Namespace: namespace, Name: name}
	return nil
}
