package serve

import (
	"errors"
	"net"
	"os"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
)

// registerApps adds the flags for isolated addons. The operator and the API server need the same values.
func registerApps(flags *pflag.FlagSet, apps *route.Apps) {
	flags.Func("apps-url", "serve each isolated addon on a subdomain of `URL`, such as https://apps.example.org", apps.SetURL)
	flags.Func("apps-issuer", "`URL` at which addons reach the API server's /api/portal/identity", apps.SetIssuer)
}

// registerIssuerAccess adds the flags with which pods reach their addon's OpenID Connect issuer.
func registerIssuerAccess(flags *pflag.FlagSet, apps *route.Apps) {
	flags.Func("apps-ingress-ip", "`IP` at which pods reach the addons' hosts, instead of the address in DNS", func(ip string) error {
		if net.ParseIP(ip) == nil {
			return errors.New("must be an IP address")
		}
		apps.IngressIP = ip
		return nil
	})
	flags.Func("apps-ca", "`FILE` with the PEM certificates that pods need to trust the addons' hosts", func(name string) error {
		text, err := os.ReadFile(name)
		apps.SetCA(text)
		return err
	})
}

// checkApps requires both flags or neither.
func checkApps(apps route.Apps) error {
	if apps.Enabled() != (apps.Issuer != "") {
		return fault.New(fault.Usage, "--apps-url and --apps-issuer must be set together")
	}
	if !apps.Enabled() && apps != (route.Apps{}) {
		return fault.New(fault.Usage, "--apps-ingress-ip and --apps-ca require --apps-url")
	}
	return nil
}
